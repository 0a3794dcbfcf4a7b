package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Tombstone;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Enrol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.storage.engine.EngineChoice;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The horizon of one replica: the time that the rank of each later proposal reaches. */
class HorizonTest extends VoterFixture {

  private static final HybridTime TIME = HybridTime.ofMillis(50);

  @BeforeEach
  void openAndEnrol() {
    open(root, EngineChoice.MEMORY, "boot");
    enrol();
  }

  @Test
  void requiresTimeOfConfirmedTombstoneAlsoAfterRestart() {
    Siblings deleted =
        Siblings.of(new Version(new Dot(1, 1), TIME, VersionVector.EMPTY, new Tombstone()));
    var policy = new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);
    answerTo(
        new Merge(
            1,
            PARTITION,
            STAMP,
            OTHER,
            deleted,
            policy,
            MergeCause.WRITE,
            Durability.SYNC,
            NOW,
            replyTo));
    var entries = List.of(new LeafEntry(OTHER, EntryDigest.of(OTHER, deleted).digest()));
    assertThat(answerTo(new SyncMatching(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new MatchingSynced(1, ANN, entries));
    assertRequiresHorizonAfterRestart();
  }

  @Test
  void requiresHorizonThatItHasPromised() {
    assertThat(prepare(5, TIME)).isInstanceOf(Promised.class);
    assertRequiresHorizonAfterRestart();
  }

  @Test
  void requiresHorizonOfItsEnrolment() {
    answerTo(
        new Enrol(1, PARTITION, STAMP, new Floor(0, TIME), voters.losses(PARTITION), NOW, replyTo));
    assertRequiresHorizonAfterRestart();
  }

  private void assertRequiresHorizonAfterRestart() {
    forgetPromises();
    assertThat(((Outbid) prepare(9 * STEP, HybridTime.ofMillis(49))).floor().horizon())
        .isEqualTo(TIME);
    assertThat(answerTo(prepare(OTHER, 9 * STEP)))
        .as("a consistent key")
        .isInstanceOf(Promised.class);
    assertThat(prepare(10 * STEP, TIME)).isInstanceOf(Promised.class);
  }

  private Reply prepare(long ballot, HybridTime horizon) {
    return answerTo(
        new Prepare(1, PARTITION, STAMP, NAME, ballot, 0, horizon.packed(), NOW, replyTo));
  }
}
