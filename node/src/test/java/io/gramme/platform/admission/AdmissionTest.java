package io.gramme.platform.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.admission.Admission.Answer;
import io.gramme.platform.admission.Admission.Ask;
import io.gramme.platform.admission.Admission.Granted;
import io.gramme.platform.admission.Admission.Refused;
import io.gramme.platform.stats.NodeStats;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The rate is 5 to 1,000 slices per second. Each queue holds three requests. */
class AdmissionTest {

  private static final SlicePlan.Bounds BOUNDS = new SlicePlan.Bounds(50_000, 100_000, 5, 1_000);
  private static final Duration TICK = Duration.ofMillis(10);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SLICE = Duration.ofMillis(200);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create(
          "admission",
          ManualTime.config().withFallback(ConfigFactory.parseString("pekko.loglevel = OFF")));

  private final ManualTime time = ManualTime.get(kit.system());
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger clockReads = new AtomicInteger();
  private final AtomicLong writerWaitMicros = new AtomicLong();
  private final NodeStats stats = new NodeStats(0);
  private final List<AdmissionView> published = new CopyOnWriteArrayList<>();
  private final TestProbe<Answer> asker = kit.createTestProbe();
  private final TestProbe<AdmissionView> operator = kit.createTestProbe();
  private final ActorRef<Admission.Command> admission =
      kit.spawn(
          Admission.create(
              new Admission.Dependencies(
                  BOUNDS,
                  3,
                  16,
                  stats,
                  () -> new Written(0, 0),
                  writerWaitMicros::get,
                  this::readClock,
                  published::add)));

  @Test
  void grantsAvailableSliceImmediately() {
    ask(WorkKind.HANDOFF);
    asker.expectMessage(new Granted(WorkKind.HANDOFF));
  }

  @Test
  void grantsNextSliceWhenBucketHoldsIt() {
    keepBusy(Duration.ZERO, Duration.ofMillis(300));
    ask(WorkKind.SCRUB);
    ask(WorkKind.SCRUB);
    asker.expectMessage(new Granted(WorkKind.SCRUB));
    pass(SLICE.minus(TICK));
    asker.expectNoMessage(Duration.ZERO);
    pass(TICK);
    asker.expectMessage(new Granted(WorkKind.SCRUB));
  }

  @Test
  void grantsEachSliceOnce() {
    for (int i = 0; i < 4; i++) ask(WorkKind.SCRUB);
    asker.expectMessage(new Granted(WorkKind.SCRUB));
    pass(SLICE);
    asker.expectMessage(new Granted(WorkKind.SCRUB));
    asker.expectNoMessage(Duration.ZERO);
    assertThat(view().queues().get(WorkKind.SCRUB)).isEqualTo(new AdmissionView.Queue(2, 2, 0));
  }

  @Test
  void servesKindsOfWorkRoundRobin() {
    ask(WorkKind.HANDOFF);
    for (int i = 0; i < 3; i++) ask(WorkKind.ANTI_ENTROPY);
    ask(WorkKind.SCRUB);
    ask(WorkKind.HANDOFF);
    pass(6, SLICE);
    assertThat(asker.receiveSeveralMessages(6))
        .extracting(Answer::kind)
        .containsExactly(
            WorkKind.HANDOFF,
            WorkKind.ANTI_ENTROPY,
            WorkKind.SCRUB,
            WorkKind.HANDOFF,
            WorkKind.ANTI_ENTROPY,
            WorkKind.ANTI_ENTROPY);
  }

  @Test
  void refusesRequestWhenQueueIsFull() {
    for (int i = 0; i < 5; i++) ask(WorkKind.HANDOFF);
    asker.expectMessage(new Granted(WorkKind.HANDOFF));
    asker.expectMessage(new Refused(WorkKind.HANDOFF));
    ask(WorkKind.SCRUB);
    assertThat(view().queues().get(WorkKind.HANDOFF)).isEqualTo(new AdmissionView.Queue(3, 1, 1));
    assertThat(view().queues().get(WorkKind.SCRUB)).isEqualTo(new AdmissionView.Queue(1, 0, 0));
    asker.expectNoMessage(Duration.ZERO);
  }

  @Test
  void losesOneSliceWhenRequesterHasStopped() {
    ask(WorkKind.HANDOFF);
    asker.expectMessage(new Granted(WorkKind.HANDOFF));
    TestProbe<Answer> dead = kit.createTestProbe();
    admission.tell(new Ask(WorkKind.HANDOFF, dead.ref()));
    dead.stop();
    ask(WorkKind.HANDOFF);
    pass(2, SLICE);
    asker.expectMessage(new Granted(WorkKind.HANDOFF));
    assertThat(view().queues().get(WorkKind.HANDOFF).granted()).isEqualTo(3);
  }

  @Test
  void grantsOneSliceBesideTheDebtOfLargeBatches() {
    TestProbe<Answer> batches = kit.createTestProbe();
    for (int i = 0; i < 3; i++)
      admission.tell(new Ask(WorkKind.TRANSFER, 16, Duration.ofSeconds(5), batches.ref()));
    ask(WorkKind.TRANSFER);
    batches.expectMessage(new Granted(WorkKind.TRANSFER));
    pass(2, SLICE);

    asker.expectMessage(new Granted(WorkKind.TRANSFER));
    assertThat(view().queues().get(WorkKind.TRANSFER)).isEqualTo(new AdmissionView.Queue(2, 3, 0));
    batches.expectNoMessage(Duration.ZERO);
  }

  @Test
  void chargesNothingForRequestWhoseRequesterHasGivenUp() {
    ask(WorkKind.LISTING);
    asker.expectMessage(new Granted(WorkKind.LISTING));
    admission.tell(new Ask(WorkKind.LISTING, 16, TICK, kit.system().ignoreRef()));
    ask(WorkKind.LISTING);
    view();
    pass(SLICE);

    assertThat(view().queues().get(WorkKind.LISTING)).isEqualTo(new AdmissionView.Queue(0, 2, 0));
    asker.expectMessage(new Granted(WorkKind.LISTING));
  }

  @Test
  void reachesMaximumRateWhenNodeIsIdle() {
    pass(8, SECOND);
    assertThat(view().rate()).isEqualTo(1_000);
    assertThat(view().reason()).isEqualTo(RateReason.IDLE);
    assertThat(grantedDuring(20, TICK)).isBetween(180L, 225L);
  }

  @Test
  void fallsToMinimumRateUnderOverload() {
    pass(8, SECOND);
    for (int i = 0; i < 8; i++) keepBusy(SECOND, Duration.ofSeconds(3));
    assertThat(view().rate()).isEqualTo(5);
    assertThat(view().reason()).isEqualTo(RateReason.MUCH_TOO_SLOW);
    assertThat(view().throttledFor()).isEqualTo(Duration.ofSeconds(7));
    assertThat(view().signals().recent().p99()).isGreaterThan(2_900_000);
    assertThat(grantedDuring(4, SLICE)).isBetween(4L, 5L);
  }

  @Test
  void reducesRateWhenRequestsAreRefused() {
    pass(SECOND);
    stats.reads().record(TimeUnit.MILLISECONDS.toNanos(1));
    stats.reads().recordRejected();
    pass(SECOND);
    assertThat(view().reason()).isEqualTo(RateReason.MUCH_TOO_SLOW);
  }

  @Test
  void reducesRateWhenWritesWaitForDisk() {
    pass(8, SECOND);
    writerWaitMicros.set(4_000_000);
    pass(SECOND);
    assertThat(view().reason()).isEqualTo(RateReason.WRITER_BEHIND);
    assertThat(view().rate()).isEqualTo(5);
  }

  @Test
  void publishesViewEverySecond() {
    pass(3, SECOND);
    assertThat(published).extracting(AdmissionView::rate).containsExactly(30, 60, 120);
  }

  /** Each timer reads the clock. An evaluation reads it twice at any rate. */
  @Test
  void startsNoTimerWithoutRequests() {
    ask(WorkKind.SCRUB);
    asker.expectMessage(new Granted(WorkKind.SCRUB));
    int before = clockReads.get();
    nanos.addAndGet(SECOND.multipliedBy(10).toNanos());
    time.timePasses(SECOND.multipliedBy(10));
    view();
    assertThat(clockReads.get() - before - 1).isEqualTo(2 * 10);
  }

  private long readClock() {
    clockReads.incrementAndGet();
    return nanos.get();
  }

  private void ask(WorkKind kind) {
    admission.tell(new Ask(kind, asker.ref()));
  }

  private AdmissionView view() {
    admission.tell(new Admission.Observe(operator.ref()));
    return operator.receiveMessage();
  }

  /** Advances the clock and waits until the actor has processed the effects. */
  private void pass(Duration duration) {
    nanos.addAndGet(duration.toNanos());
    time.timePasses(duration);
    view();
  }

  private void pass(int times, Duration duration) {
    for (int i = 0; i < times; i++) pass(duration);
  }

  private void keepBusy(Duration duration, Duration took) {
    for (int i = 0; i < 10; i++) stats.writes().record(took.toNanos());
    pass(duration);
  }

  /** The number of slices for a requester that always asks for the next one. */
  private long grantedDuring(int times, Duration duration) {
    ActorRef<Answer> hungry =
        kit.spawn(
            Behaviors.receive((context, answer) -> {
              admission.tell(new Ask(WorkKind.TRANSFER, context.getSelf()));
              return Behaviors.same();
            }));
    admission.tell(new Ask(WorkKind.TRANSFER, hungry));
    pass(times, duration);
    return view().queues().get(WorkKind.TRANSFER).granted();
  }
}
