package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Enrol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.storage.BootId;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;

/** One vnode that can vote, on a data directory whose disk stalls, fails and fills on request. */
abstract class VoterFixture {

  static final NodeId ANN = new NodeId("ann");
  static final Key NAME = Key.of("carts", "ann");
  static final Key OTHER = Key.of("carts", "bob");
  static final int PARTITION = 7;
  static final long STAMP = 8;
  static final long NOW = 1_000_000;
  static final long STEP = Voters.Limits.DEFAULT.ceilingStep();
  static final Reply STORED = new Stored(1, ANN);

  private final TestInbox<Reply> inbox = TestInbox.create();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong freeBytes = new AtomicLong(1L << 40);
  final Random random = new Random(1);
  final Scratch scratch = Scratch.create();
  final Path root = scratch.at("data");
  final ActorRef<Reply> replyTo = inbox.getRef();
  final FailingEngine.Switch disk = new FailingEngine.Switch();
  final AtomicBoolean mayVote = new AtomicBoolean(true);
  DataDirectory directory;
  Fences fences;
  Voters voters;
  BehaviorTestKit<Command> vnode;

  @AfterEach
  void close() {
    disk.goOn();
    directory.close();
    scratch.close();
  }

  /**
   * @param boot another one than before stands for a restart of the machine
   */
  void open(Path folder, EngineChoice engine, String boot) {
    directory =
        TestDirectory.at(folder, EngineContract.SMALL.withEngine(engine))
            .node(ANN)
            .randomness(random::nextLong)
            .freeBytes(freeBytes::get)
            .nanos(nanos::get)
            .engines(real -> new FailingEngine(real, disk))
            .boot(new BootId(boot))
            .open();
    forgetPromises();
  }

  /** Begins with nothing but the content of the store, as a new process does. */
  void forgetPromises() {
    fences = new Fences();
    fences.adopt(PARTITION, STAMP);
    voters =
        new Voters(
            ANN,
            directory.permit(),
            Voters.Limits.DEFAULT,
            mayVote::get,
            () -> Optional.of(HybridTime.ZERO));
    var usual =
        MemoryVnodes.dependencies(directory, () -> NOW, VerifiedReplicas.allVerified(), fences);
    vnode =
        BehaviorTestKit.create(
            Vnode.create(
                directory.store(PARTITION),
                new Vnode.Dependencies(
                    usual.node(),
                    usual.rules(),
                    usual.incarnation(),
                    usual.verified(),
                    fences,
                    voters,
                    usual.records())));
  }

  /** Leaves room for deletes only. */
  void fillDisk() {
    freeBytes.set(directory.minFreeBytes() - 1);
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
  }

  void enrol() {
    assertThat(answerTo(enrol(0, voters.losses(PARTITION)))).isEqualTo(STORED);
  }

  Enrol enrol(long floor, long losses) {
    return new Enrol(1, PARTITION, STAMP, Floor.of(floor), losses, NOW, replyTo);
  }

  Prepare prepare(Key key, long ballot) {
    return new Prepare(
        1, PARTITION, STAMP, key, ballot, Prepare.WHOLE, Prepare.CONSISTENT, NOW, replyTo);
  }

  Accept accept(Version proposal) {
    return new Accept(
        1,
        PARTITION,
        STAMP,
        NAME,
        proposal,
        new ReplicationPolicy(3, Reconciliation.HIGHEST_BALLOT),
        NOW,
        replyTo);
  }

  Promised read() {
    return (Promised) answerTo(prepare(NAME, 0));
  }

  long highestPromise() {
    return ((HighestPromise) answerTo(new GetPromise(1, PARTITION, STAMP, NOW, replyTo)))
        .floor()
        .ballot();
  }

  void assertDoesNotVote() {
    assertThat(answerTo(prepare(OTHER, 0))).isEqualTo(refused(Reason.NOT_ENROLLED));
    assertThat(voters.standing(PARTITION)).isEqualTo(Voters.Standing.NOT_VOTING);
  }

  Reply answerTo(Command command) {
    vnode.run(command);
    return next();
  }

  Reply next() {
    Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(inbox::hasMessages);
    return inbox.receiveMessage();
  }

  boolean hasResponse() {
    return inbox.hasMessages();
  }

  static Reply refused(Reason why) {
    return new Refused(1, ANN, why);
  }

  static Version proposal(long ballot) {
    return proposal(ballot, Value.text("value " + ballot));
  }

  static Version proposal(long ballot, Payload payload) {
    return Ballots.proposal(ballot, ballot, HybridTime.ofMillis(1), payload);
  }
}
