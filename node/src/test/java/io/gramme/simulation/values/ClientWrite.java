package io.gramme.simulation.values;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.DataType;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One write of a client, with its attempts at several nodes. For a plain HTTP client, each attempt
 * is a request with a content of its own. A client with a clock does whatever the protocol of
 * {@code X-Gramme-Write} allows, and so covers the Java client: all attempts are one request, which
 * must keep its identity once an attempt may have had an effect, and may keep it after any other.
 */
final class ClientWrite {

  private final Client client;
  private final Cluster cluster;
  private final Item item;
  private final Supplier<Content> contents;
  private final Client.Known known;
  private final Runnable onEnd;
  private final RequestHistory requests;
  private final Optional<ClientClock> clock;
  private Content content;
  private WriteIdentity identity = WriteIdentity.NONE;
  private boolean mayHaveSucceeded;
  private boolean isIdentityFinal;
  private int attemptsLeft = Client.MAX_TRIES;

  /** The attempt whose response the client waits for. */
  private Optional<Attempt> awaited = Optional.empty();

  /** Present from the first attempt of a request. */
  private Optional<MajorityPromise> order = Optional.empty();

  private record Attempt(
      Machine machine, Content content, WriteIdentity identity, long sentMillis) {}

  ClientWrite(
      Client client, Item item, Supplier<Content> contents, Client.Known known, Runnable onEnd) {
    this.onEnd = onEnd;
    this.client = client;
    this.cluster = client.cluster();
    this.item = item;
    this.contents = contents;
    this.known = known;
    this.requests = cluster.oracle.of(item).requests();
    this.clock = client.clock();
    this.content = contents.get();
  }

  void begin(Supplier<Machine> first) {
    clock.ifPresent(it -> record(content, it, it.millis()));
    attempt(first);
  }

  private void record(Content sent, Object origin, long clockMillis) {
    boolean hasContext = !known.context().seen().isEmpty();
    ClientRequest request = requests.began(sent, hasContext, known.seen(), origin, clockMillis);
    client.note(item, "begins", request, "having seen", known.seen(), sent);
  }

  private void attempt(Supplier<Machine> at) {
    if (isIdentityFinal) identity = identity.repeated();
    else if (clock.isPresent())
      identity = WriteIdentity.first(clock.get().next(), cluster.world.random.bits()).relayed();
    Machine machine = at.get();
    if (!isIdentityFinal || clock.isEmpty())
      order = Optional.of(new MajorityPromise(cluster, item, machine));
    if (machine.process().isPresent()) send(machine);
    else retry();
  }

  private void send(Machine machine) {
    Duration queued = timeInBatch();
    Attempt attempt = new Attempt(machine, content, identity, cluster.world.now());
    awaited = Optional.of(attempt);
    client.note(item, "writes at", machine.id, identity.isNone() ? "" : identity);
    cluster.world.timeline.after(Client.SILENCE_MILLIS, () -> onSilence(attempt));
    if (queued.isZero()) deliver(attempt, queued);
    else cluster.world.timeline.after(queued.toMillis(), () -> deliver(attempt, queued));
  }

  private void deliver(Attempt attempt, Duration queued) {
    var promise = new WritePromise(cluster, item, attempt.machine(), attempt.identity());
    if (promise.isRequired() && !queued.isZero())
      cluster.world.count(ValueEvent.REQUIRED_WRITES_OF_BATCHES, 1);
    attempt
        .machine()
        .deliver(process -> process.step(() -> receive(process, attempt, queued, promise)));
  }

  /**
   * Some first attempts wait for earlier keys of a batch, also until their client has repeated
   * them.
   */
  private Duration timeInBatch() {
    boolean isInBatch =
        !identity.isNone() && identity.isCorrectable() && identity.nonce() % 16 == 0;
    return Duration.ofMillis(isInBatch ? identity.nonce() % (2 * Client.SILENCE_MILLIS) : 0);
  }

  private void receive(
      NodeProcess process, Attempt attempt, Duration queued, WritePromise promise) {
    Machine machine = process.machine;
    Content sent = attempt.content();
    if (clock.isEmpty()) record(sent, process, process.node.clock().time().earliestMillis());
    WriteOptions options = cluster.writing(item, machine, attempt.identity(), queued);
    Consumer<WriteOutcome> onOutcome =
        outcome -> {
          if (clock.isEmpty()) answered(sent, process);
          if (stopAwaiting(attempt)) onOutcome(attempt, outcome.asOf(machine.wallMillis()));
        };
    if (isReset(sent))
      new ClientReset(cluster, item, sent, process)
          .send(known.context(), options, promise, onOutcome);
    else
      new KeyValue(process)
          .put(
              item.key(),
              known.context(),
              sent.payload(),
              options,
              outcome -> {
                promise.onOutcome(outcome);
                onOutcome.accept(outcome);
              });
  }

  private boolean isReset(Content sent) {
    return item.type().filter(DataType::accumulates).isPresent()
        && !known.context().seen().isEmpty()
        && sent.update().orElseThrow().operation().isResetting();
  }

  private boolean stopAwaiting(Attempt attempt) {
    boolean isAwaited = awaited.filter(it -> it == attempt).isPresent();
    if (isAwaited) awaited = Optional.empty();
    return isAwaited;
  }

  private void onSilence(Attempt attempt) {
    if (!stopAwaiting(attempt)) return;
    mayHaveSucceeded = true;
    isIdentityFinal = true;
    retry();
  }

  private void onOutcome(Attempt attempt, WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written) {
      client.remember(item, written.siblings(), written.context());
      if (cluster.scenario.hasTokens())
        client
            .tokenOf(item)
            .onWritten(requests.of(attempt.content().payload()), written, attempt.sentMillis());
      if (written.raiseTo().isPresent()) {
        raise(attempt, written.raiseTo().get());
        return;
      }
      ClientRequest request = requests.of(attempt.content().payload());
      order.ifPresent(it -> it.onWritten(request, requests.isRepeated(request)));
      end();
      return;
    }
    if (outcome instanceof WriteOutcome.NothingToDelete) {
      end();
      return;
    }
    Refusal why = ((WriteOutcome.Refused) outcome).why();
    client.note(item, "is refused the write:", why);
    if (why instanceof Refusal.WrongTime wrong && identity.isCorrectable()) {
      clock.orElseThrow().onWrittenAt(wrong.required());
      identity = identity.correctedTo(wrong.required());
      send(attempt.machine());
    } else if (Availability.isOfTheClient(why)) {
      end();
    } else {
      mayHaveSucceeded |= !isUnperformed(why);
      isIdentityFinal |= mayHaveSucceeded || !(why instanceof Refusal.NotReady);
      retry();
    }
  }

  /** The header has microseconds. */
  private void raise(Attempt stored, HybridTime required) {
    HybridTime time = HybridTime.ofMicros(required.micros());
    clock.orElseThrow().onWrittenAt(time);
    identity = identity.raisedTo(time);
    mayHaveSucceeded = true;
    isIdentityFinal = true;
    send(stored.machine());
  }

  private static boolean isUnperformed(Refusal why) {
    return !why.mayBeApplied() && !why.equals(new Refusal.NotReady(Refusal.NO_COORDINATOR));
  }

  private void retry() {
    boolean mayCountTwice = mayHaveSucceeded && !Content.isRepeatable(content.payload());
    if (--attemptsLeft == 0 || mayCountTwice) {
      end();
      return;
    }
    if (clock.isEmpty()) content = contents.get();
    else isIdentityFinal |= cluster.world.random.chance(500);
    cluster.world.timeline.after(
        cluster.world.random.between(1, 50), () -> attempt(client::anyMachine));
  }

  /**
   * A version is later than its context. A node names that time only to a first attempt. If that
   * attempt has no response, only the clocks order this write and the client's next (row "one of
   * two concurrent writes").
   */
  private void end() {
    boolean hasOwnTime =
        !identity.isRepeat() || identity.time().compareTo(known.context().seen().latestTime()) > 0;
    clock.ifPresent(it -> answered(content, hasOwnTime ? it : this));
    onEnd.run();
  }

  private void answered(Content sent, Object origin) {
    ClientRequest request = requests.of(sent.payload());
    client.note(item, "ends", request);
    // No version is further in the future, so a clock that is ahead excuses nothing.
    long latestMillis =
        Math.min(
            cluster.world.disturbances.latestClockMillis(),
            cluster.world.trueMillis() + Oracle.MAX_WRONG_MILLIS);
    requests.ended(request, origin, latestMillis);
  }
}
