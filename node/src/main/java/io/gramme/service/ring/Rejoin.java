package io.gramme.service.ring;

import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.documents.Confirmation;
import io.gramme.documents.HintStatus;
import io.gramme.service.AdminResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Makes a node that has left its ring a new node. Its records can be older than reaped deletes, so
 * it must not join with them.
 */
public final class Rejoin {

  private final Supplier<HintStatus> hints;
  private final Supplier<CompletionStage<?>> setAside;
  private Optional<CompletableFuture<?>> request = Optional.empty();

  /**
   * @param hints of this node
   * @param setAside sets the whole data directory aside, and restarts the node
   */
  public Rejoin(Supplier<HintStatus> hints, Supplier<CompletionStage<?>> setAside) {
    this.hints = hints;
    this.setAside = setAside;
  }

  /** Begins with the bytes of the seed's {@link RingSnapshot}. */
  CompletionStage<AdminResult> begin(NodeId self, RingIdentity ring, byte[] ofSeed) {
    try {
      return begin(self, ring, RingSnapshot.of(ofSeed));
    } catch (MalformedBytesException e) {
      return refused("the ring of the seed is unreadable: " + e.getMessage());
    }
  }

  /** The seed must confirm the leave, because another commit can have superseded it. */
  private CompletionStage<AdminResult> begin(NodeId self, RingIdentity ring, RingSnapshot ofSeed) {
    HintStatus stored = hints.get();
    if (ring.excludes(ofSeed.delta().identity()))
      return refused(
          "node "
              + self
              + " has left another ring than that of the seed: start it with an empty data directory");
    if (ofSeed.contains(self))
      return refused("the ring of the seed still contains node " + self + ": try again");
    if (!stored.isCounted() || stored.deliverable() > 0)
      return refused("node " + self + " still delivers hints: try again");
    var done =
        new Confirmation(
            "node "
                + self
                + " sets its old data aside, and restarts as a new node; next: repeat this command");
    return requestOnce().thenApply(requested -> new AdminResult.Done(done));
  }

  /**
   * A second request could reach the directory after the restart, and empty it at a later start.
   */
  private synchronized CompletionStage<?> requestOnce() {
    if (request.map(CompletableFuture::isCompletedExceptionally).orElse(true))
      request = Optional.of(setAside.get().toCompletableFuture());
    return request.orElseThrow();
  }

  private static CompletionStage<AdminResult> refused(String reason) {
    return CompletableFuture.completedStage(AdminResult.refused(reason));
  }
}
