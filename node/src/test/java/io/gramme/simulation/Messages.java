package io.gramme.simulation;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.Transport;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Carries the real messages of one process's requests over the simulated network, to the simulated
 * vnodes and hint buffers. The refs are only addresses: nothing is sent to them.
 */
final class Messages implements Transport {

  static final ActorRef<Reply> REPLIES = TestInbox.<Reply>create().getRef();
  private static final ActorRef<Reply> IGNORED = TestInbox.<Reply>create().getRef();

  private final NodeProcess process;
  private final ActorRef<WriteAnswered> forwardAnswers = TestInbox.<WriteAnswered>create().getRef();

  Messages(NodeProcess process) {
    this.process = process;
    process.cluster().register(forwardAnswers, process);
  }

  @Override
  public void sendToVnode(NodeId node, VnodeProtocol.Command command) {
    sendToStore(
        node,
        there -> {
          var response = new Response(there, command.request(), command.replyTo());
          if (command instanceof VnodeProtocol.Get get) get(there, get, response);
          else if (command instanceof VnodeProtocol.Merge merge) merge(there, merge, response);
          else there.replica().createVersion((VnodeProtocol.CreateVersion) command, response);
        });
  }

  private void get(NodeProcess there, VnodeProtocol.Get get, Response response) {
    Item item = process.cluster().itemOf(get.key());
    there
        .replica()
        .get(
            item,
            get.deadlineMillis(),
            (found, isVerified) -> {
              if (get.acceptsDigestOf(found)) response.digest(item, found);
              else response.found(item, found, isVerified);
            },
            response::refused);
  }

  private void merge(NodeProcess there, VnodeProtocol.Merge merge, Response response) {
    Siblings all = merge.siblings();
    boolean drops =
        process.has(PlantedFault.READ_DROPS_A_SIBLING) && merge.cause() == MergeCause.READ_REPAIR;
    there
        .replica()
        .merge(
            process.cluster().itemOf(merge.key()),
            drops && all.size() > 1 ? Siblings.of(all.versions().get(all.size() - 1)) : all,
            merge.policy(),
            merge.cause(),
            merge.durability(),
            merge.deadlineMillis(),
            response::stored,
            response::refused);
  }

  @Override
  public void sendToHints(NodeId node, HintProtocol.Command command) {
    sendToStore(
        node,
        there -> {
          if (command instanceof HintProtocol.StoreHint store) storeHint(there, store);
          else if (command instanceof HintProtocol.GetHints get) getHints(there, get);
          else if (command instanceof HintProtocol.RequireRepair repair)
            there.hints().rangeRepairs().onMissed(new Range(repair.target(), repair.partition()));
          else createHintedVersion(there, (HintProtocol.CreateHintedVersion) command);
        });
  }

  private void storeHint(NodeProcess there, HintProtocol.StoreHint store) {
    var response = new Response(there, store.request(), store.replyTo());
    there.hints().store(store, response::stored, response::refused);
  }

  private void getHints(NodeProcess there, HintProtocol.GetHints get) {
    var response = new Response(there, get.request(), get.replyTo());
    Item item = process.cluster().itemOf(get.key());
    there
        .hints()
        .find(
            item,
            get.deadlineMillis(),
            (found, isVerified) -> response.found(item, found, isVerified),
            response::refused);
  }

  private void createHintedVersion(NodeProcess there, HintProtocol.CreateHintedVersion create) {
    var response = new Response(there, create.request(), create.replyTo());
    there.hints().createVersion(create, response);
  }

  private void sendToStore(NodeId node, Consumer<NodeProcess> message) {
    process.send(
        node, there -> there.cluster().stalls().stepOfVnode(there, () -> message.accept(there)));
  }

  /** Pekko never repeats a message. Increments and the correction of a time rely on that. */
  @Override
  public void forward(NodeId node, ForwardedWrite write) {
    Item item = process.cluster().itemOf(write.plan().key());
    process.note(item, "forwards to", node);
    Consumer<NodeProcess> message =
        there -> {
          there.note(item, "receives a write from", process.id());
          there.step(() -> there.requests().onForwardedWrite(write));
        };
    process.sendOnce(node, message);
  }

  @Override
  public void answer(ForwardedWrite write, WriteAnswered answer) {
    process.onOutcome(write.plan(), answer.outcome());
    NodeProcess asker = process.cluster().processAt(write.replyTo());
    process.answer(asker, () -> asker.requests().onForwardAnswered(answer));
  }

  @Override
  public ActorRef<Reply> replies() {
    return REPLIES;
  }

  @Override
  public ActorRef<Reply> ignoredReplies() {
    return IGNORED;
  }

  @Override
  public ActorRef<WriteAnswered> forwardAnswers() {
    return forwardAnswers;
  }

  /** The response of a process to one message of this one. */
  private final class Response implements Replica.Creation {

    private final NodeProcess there;
    private final long request;
    private final ActorRef<Reply> replyTo;

    Response(NodeProcess there, long request, ActorRef<Reply> replyTo) {
      this.there = there;
      this.request = request;
      this.replyTo = replyTo;
    }

    void found(Item item, Siblings found, boolean isVerified) {
      there.note(item, "returns", there.oracleOf(item).numbersOf(found));
      var policy = there.replica().record(item).policy();
      send(new VnodeProtocol.KeyRead(request, there.id(), found, policy, isVerified));
    }

    void digest(Item item, Siblings found) {
      there.note(item, "returns a digest of", there.oracleOf(item).numbersOf(found));
      long digest = VnodeProtocol.DigestRead.of(item.key(), found);
      send(new VnodeProtocol.DigestRead(request, there.id(), digest, found.dataBytes()));
    }

    @Override
    public void created(Siblings siblings) {
      send(new VnodeProtocol.VersionCreated(request, there.id(), siblings));
    }

    void stored() {
      send(new VnodeProtocol.Stored(request, there.id()));
    }

    @Override
    public void laterVersionFound(HybridTime time) {
      send(new VnodeProtocol.LaterVersionFound(request, there.id(), time));
    }

    @Override
    public void refused(Reason why) {
      send(new VnodeProtocol.Refused(request, there.id(), why));
    }

    private void send(Reply reply) {
      if (replyTo.equals(REPLIES)) there.answer(process, () -> process.requests().onReplied(reply));
    }
  }
}
