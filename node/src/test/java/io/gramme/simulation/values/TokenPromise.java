package io.gramme.simulation.values;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One client's token for one key, and what it promises (I10). A read with R = 1 returns each
 * request that the client has written or read with it, or a later one, or fails. It succeeds while
 * all nodes respond and the primaries store these versions, and on the healed ring in any case.
 *
 * <p>The promise has one limit: an old token may pass if a node that had the version has lost data,
 * or if {@code n_val} or the ring has changed since. The checks use the true history, not the
 * content of the token.
 */
final class TokenPromise {

  /**
   * One response to the client.
   *
   * @param requests requests that later reads must reflect
   * @param versions versions that it showed
   * @param sinceMillis time at which its request was sent
   * @param sources nodes that had these versions, beside the primaries
   */
  private record Result(Events requests, Events versions, long sinceMillis, List<NodeId> sources) {}

  private final Client client;
  private final Cluster cluster;
  private final Item item;
  private final KeyHistory history;
  private final List<Result> results = new ArrayList<>();
  private Token token = Token.NONE;

  private boolean hasEnded;

  TokenPromise(Client client, Item item) {
    this.client = client;
    this.cluster = client.cluster();
    this.item = item;
    this.history = cluster.oracle.of(item);
  }

  void onWritten(ClientRequest request, WriteOutcome.Written written, long sentMillis) {
    Events versions = history.numbersOf(written.siblings());
    Events requests = history.requests().requestsOf(versions);
    // With last-write-wins, two deletes with the same time are one version.
    if (item.settings().keepsSiblings() || !request.isDelete())
      requests = requests.and(request.number());
    NodeId coordinator = new NodeId(written.context().fastest());
    results.add(new Result(requests, versions, sentMillis, List.of(coordinator)));
    Token earlier = cluster.world.has(PlantedFault.TOKEN_OMITS_EARLIER_WRITES) ? Token.NONE : token;
    keep(written.tokenAfter(earlier, item.settings().reconciliation()));
  }

  private void keep(Token next) {
    token = Token.decode(next.encoded(item.key()), item.key());
    if (cluster.world.has(PlantedFault.TOKEN_NAMES_NO_FALLBACK))
      token = new Token(token.dots(), List.of());
  }

  /**
   * Reads the key with the token.
   *
   * @param isAwaited whether the client still waits for the outcome
   */
  void read(Machine machine, BooleanSupplier isAwaited, Consumer<ReadOutcome> then) {
    long sentMillis = cluster.world.now();
    boolean isRequired = cluster.availability.respondsPromptly() && areOnPrimaries();
    client.note(item, "reads with a token at", machine.id, token.dots().entries(), token.sources());
    machine.deliver(process ->
        new KeyValue(process)
            .get(
                item.key(),
                options(),
                outcome -> {
                  if (!isAwaited.getAsBoolean()) return;
                  if (outcome instanceof ReadOutcome.Refused refused)
                    onRefused(refused.why(), isRequired, sentMillis);
                  else onResult(outcome, sentMillis);
                  then.accept(outcome);
                }));
  }

  private ReadOptions options() {
    RandomSource random = cluster.world.random;
    return new ReadOptions(
            Quorum.ONE,
            Quorum.DEFAULT,
            Quorum.DEFAULT,
            random.chance(500) ? Flag.TRUE : Flag.FALSE,
            random.chance(700) ? Flag.TRUE : Flag.FALSE,
            Client.TIMEOUT)
        .satisfying(cluster.world.has(PlantedFault.READ_IGNORES_TOKEN) ? Token.NONE : token);
  }

  private void onRefused(Refusal why, boolean wasRequired, long sentMillis) {
    client.note(item, "is refused the read:", why);
    if (!(why instanceof Refusal.TokenUnsatisfied)) return;
    cluster.world.count(ValueEvent.REFUSED_TOKENS, 1);
    // Limit "Changes of n_val".
    if (cluster.hasChangedReplicas(item)) return;
    if (wasRequired && cluster.availability.isUnharmedSince(sentMillis))
      throw history.broken("I10: a read fails although the primaries have its writes: " + why);
  }

  private void onResult(ReadOutcome outcome, long sentMillis) {
    Siblings shown = Siblings.NONE;
    Events reflected = history.reaped();
    if (outcome instanceof ReadOutcome.Found found) {
      shown = found.siblings();
      reflected = reflected.and(client.remember(item, shown, found.context()));
    }
    Events versions = history.numbersOf(shown);
    client.note(item, "reads", versions);
    check(history.requests().requestsOf(reflected.and(history.coveredBy(shown))));
    // The result stands for all earlier ones.
    results.clear();
    if (outcome instanceof ReadOutcome.Found found) {
      Events requests = history.requests().requestsOf(versions);
      results.add(new Result(requests, versions, sentMillis, found.holders()));
      keep(found.token());
    } else {
      keep(Token.NONE);
    }
  }

  private void check(Events reflected) {
    if (results.isEmpty()) return;
    for (Result result : results) {
      Events missing = result.requests().without(reflected);
      if (!missing.isEmpty() && !isExcused(result))
        throw history.broken("I10: a read misses the requests " + missing + " of its token");
    }
    cluster.count(item, 1, ValueEvent.SATISFIED_TOKENS, ValueEvent.TOKENS_DURING_MOVES);
    if (history.reaped().containsAll(versions()))
      cluster.world.count(ValueEvent.TOKENS_AFTER_REAPING, 1);
  }

  /** Limit "Old tokens". */
  private boolean isExcused(Result result) {
    List<NodeId> nodes = new ArrayList<>(result.sources());
    cluster.replicasOf(item).forEach(it -> nodes.add(it.id));
    boolean mayBeLost =
        nodes.stream().anyMatch(node -> history.hasLostSince(node, result.sinceMillis()));
    boolean hasMoved = cluster.world.disturbances.lastRingChangeMillis() >= result.sinceMillis();
    return (mayBeLost || hasMoved || cluster.hasChangedReplicas(item)) && hasOld(result.versions());
  }

  private boolean hasOld(Events versions) {
    long beforeMillis =
        cluster.world.disturbances.latestClockMillis()
            - cluster.world.scenario.tombstoneGrace.toMillis();
    for (int number : versions.toArray())
      if (history.versions().get(number).time().millis() < beforeMillis) return true;
    return false;
  }

  private Events versions() {
    return results.stream().map(Result::versions).reduce(Events.NONE, Events::and);
  }

  /**
   * Whether each node responds in time, and takes the versions for old, whatever its clock shows.
   */
  boolean mustPassAtTheEnd() {
    long oldMillis =
        cluster.world.trueMillis()
            - cluster.world.scenario.tombstoneGrace.toMillis()
            - Oracle.MAX_WRONG_MILLIS;
    boolean areOld = token.dots().entries().stream().allMatch(it -> it.time().millis() < oldMillis);
    return areOld && cluster.availability.respondsPromptly();
  }

  /**
   * Whether the primaries can show the versions. A reaping leaves no trace, nor does a version that
   * a past has lost.
   */
  private boolean areOnPrimaries() {
    List<NodeId> primaries =
        cluster
            .world
            .members
            .latestRing()
            .groups(item.partition(), item.settings().replicas())
            .get(0);
    Events stored = Oracle.inRecords(history, cluster.machines(primaries));
    Events gone = history.claimedBy(cluster.world.gone.of(item.key()));
    return stored.without(history.reaped()).without(gone).containsAll(versions());
  }

  /** Reads once more, after all faults and repairs. */
  void readAtTheEnd() {
    read(client.anyMachine(), () -> true, outcome -> hasEnded = isAllowedAtTheEnd(outcome));
  }

  /** Limit "Unverified replicas": they fail a read without a token too. */
  private static boolean isAllowedAtTheEnd(ReadOutcome outcome) {
    return !(outcome instanceof ReadOutcome.Refused refused)
        || refused.why() instanceof Refusal.Unsatisfied why && !why.unverified().isEmpty();
  }

  boolean hasEnded() {
    return hasEnded;
  }
}
