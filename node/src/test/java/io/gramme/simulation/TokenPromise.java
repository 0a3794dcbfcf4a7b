package io.gramme.simulation;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import java.time.Duration;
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
 * or if {@code n_val} changes. The checks use the true history, not the content of the token.
 */
final class TokenPromise {

  /** After this time, each node takes a version for old, whatever the clocks showed. */
  static final long OLD_MILLIS = Reaper.SETTINGS.grace().toMillis() + 2 * Oracle.MAX_WRONG_MILLIS;

  /**
   * The reads whose token required something.
   *
   * @param afterReaping those of the satisfied reads whose versions were reaped
   */
  record Counts(int satisfied, int refused, int afterReaping) {
    static final Counts NONE = new Counts(0, 0, 0);

    Counts plus(Counts other) {
      return new Counts(
          satisfied + other.satisfied, refused + other.refused, afterReaping + other.afterReaping);
    }
  }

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
  private Counts counts = Counts.NONE;
  private boolean hasEnded;

  TokenPromise(Client client, Item item) {
    this.client = client;
    this.cluster = client.cluster();
    this.item = item;
    this.history = cluster.oracle().of(item);
  }

  void onWritten(ClientRequest request, WriteOutcome.Written written, long sentMillis) {
    Events versions = history.numbersOf(written.siblings());
    Events requests = history.requests().requestsOf(versions);
    // With last-write-wins, two deletes with the same time are one version.
    if (item.settings().keepsSiblings() || !request.isDelete())
      requests = requests.and(request.number());
    NodeId coordinator = new NodeId(written.context().fastest());
    results.add(new Result(requests, versions, sentMillis, List.of(coordinator)));
    Token earlier = cluster.has(PlantedFault.TOKEN_OMITS_EARLIER_WRITES) ? Token.NONE : token;
    keep(written.tokenAfter(earlier, item.settings().reconciliation()));
  }

  private void keep(Token next) {
    token = Token.decode(next.encoded(item.key()), item.key());
    if (cluster.has(PlantedFault.TOKEN_NAMES_NO_FALLBACK))
      token = new Token(token.dots(), List.of());
  }

  /**
   * Reads the key with the token.
   *
   * @param isAwaited whether the client still waits for the outcome
   */
  void read(Machine machine, BooleanSupplier isAwaited, Consumer<ReadOutcome> then) {
    long sentMillis = cluster.timeline().nowMillis();
    boolean isRequired = mustPass() && areOnPrimaries();
    client.note(
        item, "reads with a token at", machine.id(), token.dots().entries(), token.sources());
    machine.deliver(
        process ->
            process.read(
                plan(machine),
                Duration.ofMillis(Client.TIMEOUT_MILLIS),
                outcome -> {
                  if (!isAwaited.getAsBoolean()) return;
                  if (outcome instanceof ReadOutcome.Refused refused)
                    onRefused(refused.why(), isRequired, sentMillis);
                  else onResult(outcome.asOf(machine.wallMillis()), sentMillis);
                  then.accept(outcome);
                }));
  }

  private ReadPlan plan(Machine machine) {
    ReadPlan usual = cluster.readPlan(item, machine.replicas(item));
    return new ReadPlan(
            usual.key(),
            usual.partition(),
            usual.replicas(),
            usual.fallbacks(),
            List.of(new Need(Requirement.R, 1)),
            usual.policy(),
            client.random().chance(700),
            client.random().chance(500))
        .satisfying(cluster.has(PlantedFault.READ_IGNORES_TOKEN) ? Token.NONE : token);
  }

  private void onRefused(Refusal why, boolean wasRequired, long sentMillis) {
    client.note(item, "is refused the read:", why);
    if (!(why instanceof Refusal.TokenUnsatisfied)) return;
    counts = counts.plus(new Counts(0, 1, 0));
    if (wasRequired && client.availability().isUnharmedSince(sentMillis))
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
    counts = counts.plus(new Counts(1, 0, history.reaped().containsAll(versions()) ? 1 : 0));
  }

  private boolean isExcused(Result result) {
    List<NodeId> nodes = new ArrayList<>(cluster.replicasOf(item));
    nodes.addAll(result.sources());
    boolean mayBeLost =
        nodes.stream().anyMatch(node -> cluster.oracle().hasLostSince(node, result.sinceMillis()));
    return (mayBeLost || cluster.scenario().changesReplicas()) && hasOld(result.versions());
  }

  private boolean hasOld(Events versions) {
    long beforeMillis = cluster.latestClockMillis() - Reaper.SETTINGS.grace().toMillis();
    for (int number : versions.toArray())
      if (history.versions().get(number).time().millis() < beforeMillis) return true;
    return false;
  }

  private Events versions() {
    return results.stream().map(Result::versions).reduce(Events.NONE, Events::and);
  }

  /** Whether each node responds in time. */
  boolean mustPass() {
    return client.availability().mustRead()
        && cluster.network().conditions().equals(Network.Conditions.GOOD);
  }

  /** Whether the primaries can show the versions: a pruned vector or a reaping leaves no trace. */
  private boolean areOnPrimaries() {
    if (!cluster.scenario().vectorsNameEverything() || cluster.scenario().changesReplicas())
      return false;
    Events stored = Events.NONE;
    for (NodeId primary : cluster.replicasOf(item))
      stored =
          stored.and(history.coveredBy(cluster.machine(primary).slot(item).record().siblings()));
    return stored.without(history.reaped()).containsAll(versions());
  }

  /** Reads once more, after all faults and repairs. */
  void readAtTheEnd() {
    read(client.anyMachine(), () -> true, outcome -> hasEnded = isAllowedAtTheEnd(outcome));
  }

  /** Unverified replicas fail a read without a token too. */
  private static boolean isAllowedAtTheEnd(ReadOutcome outcome) {
    return !(outcome instanceof ReadOutcome.Refused refused)
        || refused.why() instanceof Refusal.Unsatisfied why && !why.unverified().isEmpty();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  Counts counts() {
    return counts;
  }
}
