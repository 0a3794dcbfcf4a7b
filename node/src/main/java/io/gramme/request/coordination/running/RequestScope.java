package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.write.WriteIdentities;
import java.time.Duration;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the coordinator of a {@link Coordinators.Run} may use: the ways to the replicas, and its
 * share of the node's limits. Only the request's actor calls it.
 */
public final class RequestScope {

  /** Larger values count toward the limits of a node. */
  public static final long LARGE_BYTES = PeerByteBudget.LARGE_BYTES;

  /** The bits of a request number below the phase. */
  private static final int REQUEST_BITS = 48;

  private final AdmittedRequest request;
  private final Supplier<ReplicaRouter> router;
  private final WriteIdentities identities;
  private final RequestWaits waits;
  private boolean mayListen;

  /**
   * @param router the current router: a request may wait or retry while the peers change
   */
  RequestScope(
      AdmittedRequest request, Supplier<ReplicaRouter> router, WriteIdentities identities) {
    this.identities = identities;
    this.request = request;
    this.router = router;
    waits = new RequestWaits(request.router().self(), request.startNanos());
  }

  /**
   * The number for the messages of one phase. All responses reach the request, which can thus
   * recognize late ones.
   *
   * @param phase from 0 to 32,767
   */
  public long numberOf(int phase) {
    return numberOf(request.number(), phase);
  }

  static long numberOf(long request, int phase) {
    return (long) phase << REQUEST_BITS | request;
  }

  /** The phase that a response belongs to. */
  public static int phaseOf(long number) {
    return (int) (number >>> REQUEST_BITS);
  }

  /** The request that a response belongs to. */
  static long requestOf(long number) {
    return number & ((1L << REQUEST_BITS) - 1);
  }

  /** The time until the client receives a response. */
  public Duration timeout() {
    return request.timeouts().timeout();
  }

  /** The time after which another node replaces a silent one. */
  public Duration replicaTimeout() {
    return request.timeouts().replicaTimeout();
  }

  /** The deadline for the replicas, in milliseconds since 1970. */
  public long deadlineMillis() {
    return request.deadlineMillis();
  }

  public Trace trace() {
    return request.trace();
  }

  /** The nodes that the request may ask now. */
  public Reach reach() {
    return router.get().reachFor(Work.WRITE);
  }

  /** Whether the request may ask a second node before its replica timeout. It must then do so. */
  public boolean takeHedge() {
    return request.router().takeHedge();
  }

  /** Receives the responses of replicas. */
  public ActorRef<VnodeProtocol.Reply> replies() {
    return router.get().transport().replies();
  }

  public void send(NodeId node, VnodeProtocol.Command command) {
    router.get().transport().sendToVnode(node, command);
  }

  /** Has a partition compared with a primary that may have missed a write. */
  public void requireRepair(NodeId primary, int partition) {
    router
        .get()
        .transport()
        .sendToHints(router.get().self(), new HintProtocol.RequireRepair(primary, partition));
  }

  /** Judges the times of clients. */
  public WriteIdentities identities() {
    return identities;
  }

  /** The maximum number of writer ids in the past of a new version. */
  public int vectorLimit() {
    return request.router().settings().rules().pastLimit();
  }

  /** A way to send many commands at once. */
  public Bundles bundles() {
    return new Bundles(router.get());
  }

  /** Sends a command whose response time shows whether the node is late. */
  public void sendTimed(NodeId node, Work work, VnodeProtocol.Command command) {
    router.get().sendTimed(node, work, command);
  }

  /**
   * Reserves bytes for a message to a node, until a replica responds with this number.
   *
   * @return false if the peer's limit is reached
   */
  public boolean hasRoomFor(NodeId node, long number, long bytes) {
    return request.router().hasRoomFor(node, number, bytes, deadlineMillis());
  }

  /** Ends a reservation of {@link #hasRoomFor} for a message that no replica responds to. */
  public void acknowledged(NodeId node, long number) {
    request.router().budget().release(node, number);
  }

  /** The size of the largest value that a replica stores. */
  public long maxValueBytes() {
    return request.router().settings().rules().objectBytesLimit();
  }

  /**
   * Reserves memory for responses until the request ends.
   *
   * @param isOptional whether the request can do without it; half of the limit then stays free
   * @return false if the limit is reached
   */
  public boolean reserve(long bytes, boolean isOptional) {
    return request.permit().reserve(bytes, isOptional);
  }

  /** The refusal after {@link #reserve} has failed. */
  public Refusal bytesLimitReached() {
    return request.permit().bytesLimitReached();
  }

  /** Names the node for which the request waits, for the list of slow requests. */
  public void awaited(NodeId node) {
    waits.awaited(node);
  }

  /** Records that the client has its response. It is called at most once. */
  public void answered(String operation, String type, boolean isRefused) {
    mayListen = request.permit().clientAnswered();
    waits.end(request.router().stats().slow(), operation, type, isRefused);
  }

  /** Whether the answered request may wait for late replicas. */
  public boolean mayListen() {
    return mayListen;
  }

  /** Sets an action that runs once when the request ends, also if its actor fails. */
  public void whenEnded(Runnable action) {
    request
        .permit()
        .whenReleased(() -> {
          action.run();
          request.trace().end();
        });
  }

  /** Returns the request's share of the limits. */
  public void end() {
    request.permit().release();
  }
}
