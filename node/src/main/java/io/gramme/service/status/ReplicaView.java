package io.gramme.service.status;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.Replica;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.service.NodeView;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Reads a key from this node's replica only. Fault tests compare the replicas of a key with it.
 *
 * @param view holds the current ring
 * @param vnodes ref of this node's vnodes
 * @param scheduler of the actor system
 */
public record ReplicaView(
    NodeView view, ActorRef<VnodeProtocol.Command> vnodes, Scheduler scheduler) {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Reads the key. The stage completes within seconds, never exceptionally. */
  public CompletionStage<Replica> read(Key key) {
    Optional<Ring> ring = view.ring();
    if (ring.isEmpty())
      return CompletableFuture.completedStage(new Replica.NoRing("this node has no ring yet"));
    int partition = ring.get().partitionOf(key);
    List<String> preference =
        ring.get().preferenceList(partition).stream().map(NodeId::value).toList();
    return AskPattern.<VnodeProtocol.Command, VnodeProtocol.Reply>ask(
            vnodes,
            replyTo -> new VnodeProtocol.Get(0, partition, key, deadlineMillis(), replyTo),
            TIMEOUT,
            scheduler)
        .handle((reply, failure) ->
            failure == null
                ? replica(partition, preference, reply)
                : new Replica.Unread(partition, preference, "no answer"));
  }

  private long deadlineMillis() {
    return view.nowMillis() + TIMEOUT.toMillis();
  }

  private static Replica replica(
      int partition, List<String> preference, VnodeProtocol.Reply reply) {
    if (reply instanceof VnodeProtocol.Refused refused)
      return new Replica.Unread(partition, preference, refused.why().name());
    if (!(reply instanceof VnodeProtocol.KeyRead read))
      return new Replica.Unread(partition, preference, "unexpected reply");
    Siblings siblings = read.siblings();
    List<String> dots = siblings.versions().stream().map(each -> each.dot().toString()).toList();
    return new Replica.Content(
        partition,
        preference,
        !siblings.isEmpty(),
        siblings.isDeleted(),
        dots,
        siblings.size() - siblings.distinct().size(),
        digest(siblings));
  }

  private static String digest(Siblings siblings) {
    byte[] bytes = ByteWriter.bytesOf(siblings::writeTo);
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
