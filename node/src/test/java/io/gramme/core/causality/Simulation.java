package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord.Write;
import io.gramme.core.causality.LocalRecord.Written;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One key on a few replicas, with clients, disks and a network, on one thread and from one seed.
 *
 * <p>{@link TrueHistory} records the exact set of writes behind all stored siblings. After each
 * step, both are compared as {@link Promise} defines. A failure prints the steps that led to it.
 */
final class Simulation {

  /** The expected siblings for the writes that a replica or client knows. */
  enum Promise {
    /** The siblings are exactly the writes that no other known write supersedes. */
    EXACT,
    /** False siblings are allowed, because short vectors cannot contain all writes. */
    NO_LOSS,
    /** Only the newest known write is left. */
    LAST_WRITE_WINS
  }

  private static final int HELD_CONTEXTS = 6;
  private static final int MAX_IN_FLIGHT = 40;

  /** Siblings and the exact set of writes behind them. */
  private record Knowledge(Siblings siblings, Events known) {}

  /** The content of a disk at one time. */
  private record DiskState(LocalRecord record, Events known) {
    static final DiskState EMPTY = new DiskState(LocalRecord.NONE, Events.NONE);

    /** Whether a write without a context supersedes these versions. */
    boolean holdsTombstonesAlone() {
      List<Version> versions = record.siblings().versions();
      return !versions.isEmpty() && versions.stream().allMatch(Version::isTombstone);
    }
  }

  private record Message(Knowledge knowledge, int to) {}

  /** The context of a client, and the writes that the client has read. */
  private record HeldContext(String text, Events seen) {
    static final HeldContext NONE = new HeldContext(Context.NONE.encoded(), Events.NONE);
  }

  private static final class Replica {
    final List<DiskState> past = new ArrayList<>();
    DiskState disk = DiskState.EMPTY;
    long incarnation;
    long clockSkewMillis;
  }

  private final Random random;
  private final Promise promise;
  private final int vectorLimit;
  private final TrueHistory history = new TrueHistory();
  private final List<Replica> replicas = new ArrayList<>();
  private final List<HeldContext> contexts = new ArrayList<>();
  private final List<Message> inFlight = new ArrayList<>();
  private final List<Message> hints = new ArrayList<>();
  private final List<String> story = new ArrayList<>();

  Simulation(long seed, Promise promise, int vectorLimit) {
    this.random = new Random(seed);
    this.promise = promise;
    this.vectorLimit = vectorLimit;
    int count = 3 + random.nextInt(2);
    for (int i = 0; i < count; i++) {
      replicas.add(new Replica());
      beginIncarnation(i);
    }
    for (int i = 0; i < HELD_CONTEXTS; i++) contexts.add(HeldContext.NONE);
  }

  Simulation run(int steps) {
    for (int i = 0; i < steps; i++) step();
    history.checkEveryPair(promise == Promise.EXACT, VersionVector.EMPTY, story);
    return this;
  }

  /** All states of all disks, the oldest first per disk. */
  List<Siblings> statesEverHeld() {
    return replicas.stream()
        .flatMap(replica -> replica.past.stream())
        .map(state -> state.record().siblings())
        .toList();
  }

  /** Delivers all messages, merges all replicas and compares them. */
  void settle() {
    inFlight.addAll(hints);
    while (!inFlight.isEmpty()) receive(inFlight.remove(random.nextInt(inFlight.size())));
    for (int round = 0; round < replicas.size(); round++) {
      for (int from = 0; from < replicas.size(); from++) {
        for (int to = 0; to < replicas.size(); to++) {
          if (from != to) receive(new Message(shared(from), to));
        }
      }
    }
    Siblings first = shared(0).siblings();
    for (int i = 1; i < replicas.size(); i++) {
      assertThat(shared(i).siblings()).as("replica %d at the end; %s", i, story).isEqualTo(first);
    }
  }

  private void step() {
    int at = random.nextInt(replicas.size());
    switch (random.nextInt(24)) {
      case 0, 1 -> write(at, HeldContext.NONE);
      case 2, 3, 4, 5, 6 -> write(at, anyOf(contexts));
      case 7, 8, 9 -> read();
      case 10, 11, 12, 13 -> send(inFlight, "sends", at, anyReplicaBut(at));
      case 14, 15, 16, 17 -> deliver(inFlight);
      case 18 -> readRepair();
      case 19 -> send(hints, "hints", at, anyReplicaBut(at));
      case 20 -> deliver(hints);
      case 21 -> handOff(at, anyReplicaBut(at));
      case 22 -> restart(at);
      default -> loseSomething(at);
    }
  }

  private void write(int at, HeldContext context) {
    Replica replica = replicas.get(at);
    Payload payload =
        random.nextInt(4) == 0 ? new Tombstone() : Value.text("v" + history.versions().size());
    HybridTime now = HybridTime.ofMillis(story.size() + replica.clockSkewMillis);
    // The origin of a write corrects its time, unless the write runs late.
    HybridTime stored = replica.disk.record().siblings().latestTime();
    if (random.nextInt(4) > 0) now = now.atLeastAfter(stored);
    VersionVector seen = Context.decode(context.text()).seen();
    Written written =
        replica
            .disk
            .record()
            .write(
                new Write(seen, payload, now, vectorLimit), replica.incarnation, random::nextLong);
    boolean isOverTombstones =
        seen.isEmpty() && replica.disk.holdsTombstonesAlone() && stored.compareTo(now) < 0;
    Events known = isOverTombstones ? replica.disk.known() : context.seen();
    int number = history.add(written.version(), known);
    story.add(at + " makes " + number + " having seen " + known);
    store(at, new DiskState(written.record(), replica.disk.known().and(known).and(number)));
    if (random.nextInt(3) == 0) show(shared(at));
    if (random.nextInt(2) == 0) send(inFlight, "sends", at, anyReplicaBut(at));
  }

  private void read() {
    show(merged(anyReplicas()));
  }

  /** A client stores the context that it received, for a later write. */
  private void show(Knowledge shown) {
    check("a reader", shown);
    String text = new Context(shown.siblings().seen(), "ann").encoded();
    contexts.set(random.nextInt(HELD_CONTEXTS), new HeldContext(text, shown.known()));
  }

  private void readRepair() {
    List<Integer> asked = anyReplicas();
    Knowledge answer = merged(asked);
    for (int to : asked) receive(new Message(answer, to));
  }

  /**
   * Sends all siblings. If a replica received only the newer one of two writes without context, a:2
   * without a:1, its vector would cover a:1, because a vector has no gaps. The next write of its
   * reader would then supersede a:1 without notice.
   */
  private void send(List<Message> bag, String how, int from, int to) {
    if (bag.size() >= MAX_IN_FLIGHT) return;
    story.add(from + " " + how + " to " + to);
    bag.add(new Message(shared(from), to));
  }

  /** Delivers any message, delivers it and keeps a copy, or loses it. */
  private void deliver(List<Message> bag) {
    if (bag.isEmpty()) return;
    int which = random.nextInt(bag.size());
    int fate = random.nextInt(6);
    if (fate != 0) receive(bag.get(which));
    if (fate < 4) bag.remove(which);
  }

  private void receive(Message message) {
    DiskState before = replicas.get(message.to()).disk;
    Siblings siblings = overTheWire(message.knowledge().siblings());
    Events known = before.known().and(message.knowledge().known());
    story.add(message.to() + " receives " + history.numbersOf(siblings));
    store(message.to(), new DiskState(before.record().merge(siblings), known));
  }

  /** The partition moves away. The record is deleted although the store has lost nothing. */
  private void handOff(int from, int to) {
    receive(new Message(shared(from), to));
    story.add(from + " hands off to " + to);
    store(from, DiskState.EMPTY);
  }

  private void restart(int at) {
    DiskState disk = replicas.get(at).disk;
    story.add(at + " restarts cleanly");
    store(at, new DiskState(RecordBytes.read(RecordBytes.of(disk.record())), disk.known()));
  }

  /**
   * The disk loses its log tail, gets a backup (its own or another's) or is wiped. Each starts a
   * new incarnation.
   */
  private void loseSomething(int at) {
    List<DiskState> own = replicas.get(at).past;
    List<DiskState> anothers = replicas.get(anyReplicaBut(at)).past;
    beginIncarnation(at);
    switch (random.nextInt(6)) {
      case 0 -> goBack(at, "is wiped", List.of(DiskState.EMPTY));
      case 1 -> goBack(at, "gets a backup", own);
      case 2 -> goBack(at, "gets another's backup", anothers);
      default -> goBack(at, "loses its tail", own.subList(Math.max(0, own.size() - 4), own.size()));
    }
  }

  private void goBack(int at, String how, List<DiskState> choices) {
    DiskState state = choices.isEmpty() ? DiskState.EMPTY : anyOf(choices);
    story.add(at + " " + how + ", has " + state.known());
    store(at, state);
  }

  private void beginIncarnation(int at) {
    replicas.get(at).incarnation = random.nextLong();
    replicas.get(at).clockSkewMillis = random.nextInt(50);
  }

  private void store(int at, DiskState state) {
    LocalRecord record =
        promise == Promise.LAST_WRITE_WINS ? state.record().newestOnly() : state.record();
    replicas.get(at).disk = new DiskState(record, state.known());
    replicas.get(at).past.add(replicas.get(at).disk);
    check("replica " + at, shared(at));
  }

  private void check(String who, Knowledge knowledge) {
    Events held = history.numbersOf(knowledge.siblings());
    Events claimed = history.claimedBy(knowledge.siblings().seen());
    Events maximal = history.maximal(knowledge.known());
    assertThat(knowledge.known().containsAll(claimed))
        .as("%s covers %s, but has read only %s; %s", who, claimed, knowledge.known(), story)
        .isTrue();
    switch (promise) {
      case EXACT -> {
        assertThat(held).as("%s stores; %s", who, story).isEqualTo(maximal);
        assertThat(claimed).as("%s covers; %s", who, story).isEqualTo(knowledge.known());
      }
      case NO_LOSS ->
          assertThat(held.containsAll(maximal) && knowledge.known().containsAll(held))
              .as("%s stores %s, at least %s; %s", who, held, maximal, story)
              .isTrue();
      case LAST_WRITE_WINS ->
          assertThat(held)
              .as("%s stores; %s", who, story)
              .isEqualTo(history.newest(knowledge.known()));
    }
  }

  private Knowledge shared(int at) {
    DiskState disk = replicas.get(at).disk;
    return new Knowledge(disk.record().siblings(), disk.known());
  }

  private Knowledge merged(List<Integer> from) {
    Knowledge all = new Knowledge(Siblings.NONE, Events.NONE);
    for (int i : from) {
      Siblings siblings = all.siblings().merge(overTheWire(shared(i).siblings()));
      all = new Knowledge(siblings, all.known().and(shared(i).known()));
    }
    return promise == Promise.LAST_WRITE_WINS
        ? new Knowledge(all.siblings().newest(), all.known())
        : all;
  }

  private static Siblings overTheWire(Siblings siblings) {
    ByteWriter out = ByteWriter.growing(64);
    siblings.writeTo(out);
    return Siblings.readFrom(ByteReader.of(out.toByteArray()));
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private int anyReplicaBut(int one) {
    return (one + 1 + random.nextInt(replicas.size() - 1)) % replicas.size();
  }

  /** At least one replica, in random order. */
  private List<Integer> anyReplicas() {
    List<Integer> chosen = new ArrayList<>();
    int first = random.nextInt(replicas.size());
    chosen.add(first);
    for (int i = 0; i < replicas.size(); i++) {
      if (i != first && random.nextBoolean()) chosen.add(i);
    }
    return chosen;
  }
}
