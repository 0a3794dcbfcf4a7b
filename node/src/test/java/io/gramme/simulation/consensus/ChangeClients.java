package io.gramme.simulation.consensus;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.Patch;
import io.gramme.core.patch.PatchKind;
import io.gramme.core.patch.PatchResult;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.running.RequestScope;
import io.gramme.simulation.Clients;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import io.gramme.simulation.consensus.ChangeHistory.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Clients that send bursts of changes: increments to a counter, merge patches to a session, and
 * renewals and reads to both. The session ends with a delete. They need {@link ConsistentClients},
 * which create the type and check that the ring recovers.
 */
public final class ChangeClients implements Clients {

  private static final Key COUNTER = new Key(ConsistentClients.BUCKET, Blob.utf8("counter"));
  private static final Key SESSION = new Key(ConsistentClients.BUCKET, Blob.utf8("session"));

  /** Each increment has two bits of the counter, which show how often it has taken effect. */
  private static final int MAX_CHANGES = 31;

  private static final int BURSTS = 24;
  private static final Lifetime DAY = new Lifetime(86_400);
  private static final List<Duration> TIMEOUTS =
      List.of(Duration.ofMillis(400), Duration.ofSeconds(4), Duration.ofSeconds(10));
  private static final Pattern MEMBER = Pattern.compile("\"([0-9]+)\"");

  /** A request of a process, without its phase. */
  private record Round(NodeProcess coordinator, long request) {
    static Round of(NodeProcess coordinator, long number) {
      return new Round(coordinator, number - ((long) RequestScope.phaseOf(number) << 48));
    }
  }

  private final World world;
  private final RandomSource random;
  private final int durationMillis;
  private final ChangeHistory counter = new ChangeHistory();
  private final ChangeHistory session = new ChangeHistory();
  private final Set<Long> revisions = new HashSet<>();
  private final Map<Round, Long> firstProposals = new HashMap<>();
  private boolean isLoggedIn;
  private long renewalSeconds = DAY.seconds();

  public ChangeClients(World world) {
    this(world, Theme.ANYTHING.durationMillis);
  }

  ChangeClients(World world, int durationMillis) {
    this.world = world;
    this.random = world.random.split();
    this.durationMillis = durationMillis;
  }

  @Override
  public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
    return Map.of();
  }

  @Override
  public void begin() {
    logIn();
    for (int i = 0; i < BURSTS; i++)
      world.timeline.after(random.below(durationMillis), this::burst);
    world.timeline.after(random.between(durationMillis / 2, 2 * durationMillis), this::logOut);
  }

  /**
   * Only a login that has changed nothing is repeated, because a late one would undo the logout.
   */
  private void logIn() {
    var write =
        new KeyOperation.Write(Condition.HAS_NO_VALUE, Value.text("{}").expiring(DAY.expiry()));
    send(
        SESSION,
        write,
        decision -> {
          if (decision instanceof Decision.Chosen) isLoggedIn = true;
          else if (isRefusal(decision) && world.hasFaults()) world.timeline.after(500, this::logIn);
        });
  }

  private void logOut() {
    if (!isLoggedIn || !world.hasFaults()) return;
    session.beginDelete(world.now());
    request(SESSION, new KeyOperation.Write(Condition.NONE, new Tombstone()), ChangeHistory.NONE);
  }

  private void burst() {
    if (!world.hasFaults()) return;
    Key key = isLoggedIn && random.chance(400) ? SESSION : COUNTER;
    for (int i = random.between(1, 4); i > 0; i--) {
      int choice = random.below(10);
      if (choice == 0 || historyOf(key).changes() == MAX_CHANGES) {
        request(key, new KeyOperation.Read(), ChangeHistory.NONE);
      } else if (choice == 1) {
        renewalSeconds += renewalSeconds / 6;
        var renewal =
            new Patch.Renewal(new Lifetime(Math.min(renewalSeconds, Lifetime.MAX_SECONDS)));
        request(key, change(renewal, true), ChangeHistory.NONE);
      } else {
        int element = historyOf(key).begin(world.now());
        request(key, change(adding(key, element), false), element);
      }
    }
  }

  private static Patch adding(Key key, int element) {
    if (key.equals(COUNTER)) return new Patch.Increment(1L << 2 * element, DAY);
    Blob document = Blob.utf8("{\"" + element + "\":true}");
    return new Patch.Merge(document, new Patch.Renewal(Lifetime.ENDLESS), Patch.Merge.MAX_BYTES);
  }

  private static KeyOperation change(Patch patch, boolean isAlone) {
    return new KeyOperation.Change(
        PatchKind.NAME, PatchKind.encode(patch, true), Condition.NONE, isAlone);
  }

  private void request(Key key, KeyOperation operation, int element) {
    long begin = world.now();
    send(
        key,
        operation,
        decision -> {
          world.note(key, () -> "the request with element " + element + " ends with " + decision);
          if (world.members.haveLostMajority()) return;
          if (decision instanceof Decision.Changed changed) {
            PatchResult result = PatchResult.decode(changed.reply());
            count(key, element, changed);
            historyOf(key).returned(element, stateOf(key, result.value()), begin, world.now());
          } else if (decision instanceof Decision.Chosen chosen) {
            Optional<Value> value =
                chosen.siblings().values().findFirst().map(it -> (Value) it.payload());
            historyOf(key).returned(element, stateOf(key, value), begin, world.now());
          } else if (isRefusal(decision)) {
            historyOf(key).refused(element);
          } else if (element != ChangeHistory.NONE) {
            world.count(ConsensusEvent.UNKNOWN_CHANGES, 1);
          }
        });
  }

  private void count(Key key, int element, Decision.Changed changed) {
    if (element == ChangeHistory.NONE) world.count(ConsensusEvent.CONSISTENT_RENEWALS, 1);
    else if (key.equals(SESSION)) world.count(ConsensusEvent.MERGE_PATCHES, 1);
    else {
      world.count(ConsensusEvent.INCREMENTS, 1);
      if (!revisions.add(changed.revision())) world.count(ConsensusEvent.SHARED_BALLOTS, 1);
    }
  }

  private void send(Key key, KeyOperation operation, Consumer<Decision> then) {
    Duration timeout = random.any(TIMEOUTS);
    world
        .members
        .anyParticipant()
        .deliver(it -> new KeyValue(it).decide(key, operation, timeout, then));
  }

  private static boolean isRefusal(Decision decision) {
    return decision instanceof Decision.Refused it && !it.why().mayBeApplied();
  }

  private ChangeHistory historyOf(Key key) {
    return key.equals(COUNTER) ? counter : session;
  }

  private static State stateOf(Key key, Optional<Value> value) {
    if (value.isEmpty()) return new State(List.of(), 0, key.equals(SESSION));
    String text = value.get().data().text();
    List<Integer> elements = new ArrayList<>();
    if (key.equals(SESSION))
      MEMBER.matcher(text).results().forEach(it -> elements.add(Integer.valueOf(it.group(1))));
    else
      for (int element = 0; element <= MAX_CHANGES; element++)
        elements.addAll(
            Collections.nCopies((int) (Long.parseLong(text) >>> 2 * element & 3), element));
    return new State(elements, ((Expiry.At) value.get().expiry()).millis(), false);
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, VnodeProtocol.Command command) {
    if (world.has(PlantedFault.BATCH_REAPPLIES_OWN_PROPOSAL)
        && command instanceof VoteProtocol.Accept it
        && it.key().equals(COUNTER)
        && Ballots.revisionOf(it.proposal()) == it.ballot())
      firstProposals.putIfAbsent(Round.of(from, it.request()), it.ballot());
  }

  /** Plants the fault: a round receives its own proposal with a lower revision. */
  @Override
  public VnodeProtocol.Reply onResponse(NodeProcess asker, VnodeProtocol.Reply reply) {
    if (firstProposals.isEmpty() || !(reply instanceof VoteProtocol.Promised it)) return reply;
    long own = firstProposals.getOrDefault(Round.of(asker, it.request()), 0L);
    if (own < 2 || Ballots.revisionOf(it.siblings()) != own) return reply;
    Version found = it.siblings().versions().get(0);
    Version older =
        Ballots.proposal(Ballots.ballotOf(found), own - 1, found.time(), found.payload());
    return new VoteProtocol.Promised(
        it.request(), it.from(), Siblings.of(older), it.isVoted(), it.omittedBytes());
  }

  @Override
  public boolean isDone() {
    return true;
  }

  /** A last read shows what the changes with unknown outcomes have done. */
  @Override
  public void check() {
    request(COUNTER, new KeyOperation.Read(), ChangeHistory.NONE);
    if (isLoggedIn) request(SESSION, new KeyOperation.Read(), ChangeHistory.NONE);
    world.runFor(500);
  }

  @Override
  public Optional<String> violation() {
    return counter.violation().or(session::violation);
  }

  @Override
  public String toString() {
    return "changes of a counter and a session";
  }
}
