package io.gramme.simulation.values;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.simulation.Machine;
import io.gramme.simulation.ViolationException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What queries must show of one key (I9): each write that a quorum of primaries stored before the
 * query began, and nothing that such a write removed. A quorum is so many that any R include one.
 * While the partition is joint, the old and the new replicas each need one.
 *
 * <p>A quorum outlasts one new disk, because that replica must not count until the others have
 * filled it. It does not outlast a second one meanwhile, a power failure or an old disk (limit
 * "Reads after a lost disk").
 */
final class QueryPromise {

  /**
   * The state of the key when a query begins.
   *
   * @param stored writes that a quorum has stored, or has superseded
   * @param losses number of faults after which a quorum may lack such writes
   */
  record Before(Events stored, Events reaped, int losses, long trueMillis) {}

  private final Cluster cluster;
  private final KeyHistory history;
  private final Item item;
  private Events beforeNewDisk = Events.NONE;
  private int losses;

  QueryPromise(Cluster cluster, KeyHistory history) {
    this.cluster = cluster;
    this.history = history;
    this.item = history.item();
  }

  /** Records that a machine is about to lose its disk. */
  void beforeDiskLoss(Machine machine) {
    if (!cluster.replicasOf(item).contains(machine)) return;
    if (quorum() > 1 && cluster.healthOf(item).allVerified()) beforeNewDisk = stored();
    else onLoss(machine);
  }

  /** Records that a machine may lose writes that no other replica has. */
  void onLoss(Machine machine) {
    if (!cluster.replicasOf(item).contains(machine)) return;
    beforeNewDisk = Events.NONE;
    losses++;
  }

  Before now() {
    return new Before(stored(), history.reaped(), losses, cluster.world.trueMillis());
  }

  /**
   * Checks the terms that a complete query has returned for this key.
   *
   * @return the number of results that it had to return
   */
  int check(Before before, Question question, List<Integer> found) {
    Events stored =
        before.losses() == losses ? before.stored().without(history.reaped()) : Events.NONE;
    List<Events> removed = IntStream.range(0, history.writes()).mapToObj(this::removedBy).toList();
    for (int term : found) checkFound(term, possible(before, question, term), stored, removed);
    int required = 0;
    for (int number : stored.without(threatened(removed)).toArray()) {
      if (expiresBy(number, cluster.world.disturbances.latestClockMillis())) continue;
      List<Integer> terms = termsOf(number, question);
      if (!found.containsAll(terms))
        throw broken("misses a term of write " + number + ": " + terms + ", but returns " + found);
      required += terms.size();
    }
    return required;
  }

  private void checkFound(int term, Events possible, Events stored, List<Events> removed) {
    if (possible.isEmpty()) throw broken("returns the term " + term + ", which no value has");
    Events left = possible;
    for (int number : stored.toArray()) left = left.without(removed.get(number));
    if (left.isEmpty()) throw broken("returns the term " + term + ", which a write has removed");
  }

  /** The writes with a term, without those that were reaped or had expired before the query. */
  private Events possible(Before before, Question question, int term) {
    Events all = Events.NONE;
    for (int number = 0; number < history.writes(); number++) {
      boolean hasExpired = expiresBy(number, before.trueMillis() - Oracle.MAX_WRONG_MILLIS);
      if (!hasExpired && termsOf(number, question).contains(term)) all = all.and(number);
    }
    return all.without(before.reaped());
  }

  /** All copies of the requests that another request, stored anywhere or not, has replaced. */
  private Events threatened(List<Events> removed) {
    RequestHistory requests = history.requests();
    Events all = Events.NONE;
    Events replaced = Events.NONE;
    for (int number = 0; number < removed.size(); number++) {
      Events own = requests.requestsOf(Events.NONE.and(number));
      replaced = replaced.and(requests.requestsOf(removed.get(number)).without(own));
      all = all.and(number);
    }
    return requests.copiesOf(replaced, all);
  }

  private Events removedBy(int number) {
    return history.coveredBy(Siblings.of(version(number))).without(Events.NONE.and(number));
  }

  private Events stored() {
    List<Events> groups =
        cluster
            .world
            .members
            .latestRing()
            .groups(item.partition(), item.settings().replicas())
            .stream()
            .map(this::storedBy)
            .toList();
    Events first = groups.get(0);
    return beforeNewDisk.and(first.without(first.without(groups.get(groups.size() - 1))));
  }

  private Events storedBy(List<NodeId> group) {
    List<Events> byPrimary =
        cluster.machines(group).stream()
            .map(it -> history.coveredBy(it.writtenRecord(item.key()).siblings()))
            .toList();
    Events stored = Events.NONE;
    for (int number = 0; number < history.writes(); number++) {
      int write = number;
      if (byPrimary.stream().filter(all -> all.contains(write)).count() >= quorum())
        stored = stored.and(number);
    }
    return stored;
  }

  private int quorum() {
    return item.settings().replicas() - item.settings().read() + 1;
  }

  private List<Integer> termsOf(int number, Question question) {
    return version(number).payload() instanceof Value value ? question.termsOf(value) : List.of();
  }

  private boolean expiresBy(int number, long millis) {
    return version(number).expiresMillis().orElse(Long.MAX_VALUE) <= millis;
  }

  private Version version(int number) {
    return history.versions().get(number);
  }

  private ViolationException broken(String what) {
    return history.broken("I9: a query " + what);
  }
}
