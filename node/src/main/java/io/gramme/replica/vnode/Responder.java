package io.gramme.replica.vnode;

import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.Wait;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.commit.HeldReads;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands that a vnode may run, and responds to them. Thread-safe. */
final class Responder {

  private static final Logger LOG = LoggerFactory.getLogger(Vnode.class);

  private final ThisNode node;
  private final CommandGuard guard;
  private final VerifiedReplicas verified;
  private final HeldReads reads;
  private final BiConsumer<Command, Reply> delivery;

  Responder(ThisNode node, CommandGuard guard, VerifiedReplicas verified, HeldReads reads) {
    this(node, guard, verified, reads, (command, reply) -> command.replyTo().tell(reply));
  }

  private Responder(
      ThisNode node,
      CommandGuard guard,
      VerifiedReplicas verified,
      HeldReads reads,
      BiConsumer<Command, Reply> delivery) {
    this.node = node;
    this.guard = guard;
    this.verified = verified;
    this.reads = reads;
    this.delivery = delivery;
  }

  /** A responder that passes its responses on, and does not send them. */
  Responder into(Consumer<Reply> replies) {
    return new Responder(node, guard, verified, reads, (command, reply) -> replies.accept(reply));
  }

  /**
   * Responds with the result of a read once its synced writes are on the disk, or with the reason
   * why it failed.
   */
  void reply(Command command, Supplier<Reply> reading) {
    ifCurrent(
        command,
        () ->
            reads.read(
                reading, reply -> respond(command, reply), why -> refuse(command, Reason.of(why))));
  }

  void respond(Command command, Reply reply) {
    if (reply instanceof Refused refused) refuse(command, refused.why());
    else delivery.accept(command, reply);
  }

  /**
   * Runs an action that reads the store. Rejects the command if its deadline has passed, its stamp
   * is below the fence, or the read fails.
   */
  void ifCurrent(Command command, Runnable work) {
    Optional<Reason> refusal = guard.refusal(command);
    if (refusal.isPresent()) {
      refuse(command, refusal.get());
      return;
    }
    long startNanos = System.nanoTime();
    try {
      work.run();
      delayedSince(startNanos);
    } catch (StoreDamagedException e) {
      LOG.error(
          "Partition {} has a damaged record: {}. The replica is unverified until anti-entropy"
              + " repairs it",
          command.partition(),
          e.getMessage());
      verified.reportDamage(command.partition());
      refuse(command, Reason.RECORD_DAMAGED);
    } catch (StorageFailedException | StorageClosedException e) {
      LOG.warn("Read of partition {} failed: {}", command.partition(), e.getMessage());
      refuse(command, Reason.STORE_FAILED);
    }
  }

  void delayedSince(long startNanos) {
    node.stats().slow().delays().record(Wait.DISK, startNanos, System.nanoTime());
  }

  void refuse(Command command, Reason why) {
    node.stats().count(Metric.VNODE_REFUSALS);
    if (why == Reason.DEADLINE_PASSED) node.stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
    if (why == Reason.TOO_MANY_SIBLINGS) node.stats().count(Metric.SIBLING_CAP_REFUSALS);
    delivery.accept(command, new Refused(command.request(), node.id(), why));
  }
}
