package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.Cart;
import io.gramme.storage.LogReader;
import io.gramme.storage.engine.EngineChoice;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each command that changes what a client can read adds an entry to the change log. */
class LoggedChangesTest extends VoterFixture {

  private static final ReplicationPolicy THREE =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final Siblings FADING =
      Cart.sibling(1, Value.text("milk").expiring(new Expiry.At(NOW - 1)));

  private LogReader reader;

  @BeforeEach
  void begin() {
    open(root, EngineChoice.MEMORY, "boot");
    directory.changeLogs().follow(NAME.bucket()::equals, () -> NOW);
    reader = LogReader.now(NAME.bucket(), directory.changeLogs());
  }

  @ParameterizedTest
  @EnumSource
  void logsWriteAndDeleteOfAnyDurability(Durability durability) {
    assertLogged(create(Value.text("milk"), VersionVector.EMPTY, durability));
    assertLogged(create(new Tombstone(), siblings().seen(), durability));
  }

  @ParameterizedTest
  @EnumSource
  void logsMergeOfAnyCauseIfItAddsAVersion(MergeCause cause) {
    assertLogged(merge(Cart.sibling(1, Value.text("milk")), cause));
    assertLogged(merge(Cart.sibling(2, Value.text("tea")), cause));
    assertThat(assertNotLogged(merge(Cart.sibling(1, Value.text("milk")), cause)))
        .isEqualTo(STORED);
  }

  @Test
  void logsExpiry() {
    assertLogged(merge(FADING, MergeCause.WRITE));
    assertLogged(new Expire(1, PARTITION, NOW, 10, NOW, replyTo));
    assertNotLogged(merge(FADING, MergeCause.READ_REPAIR));
  }

  @Test
  void logsExpiryThatAnotherReplicaHasPerformed() {
    assertLogged(merge(FADING, MergeCause.WRITE));
    assertLogged(merge(FADING.asOf(NOW), MergeCause.READ_REPAIR));
  }

  @Test
  void logsVoteButNoPromise() {
    enrol();
    assertNotLogged(prepare(NAME, 5));
    assertLogged(accept(proposal(5)));
    assertLogged(accept(proposal(6, new Tombstone())));
    assertThat(reader.page(directory.changeLogs(), 0).isContinued()).isTrue();
  }

  @Test
  void logsNoReaping() {
    assertLogged(merge(Cart.sibling(1, new Tombstone()), MergeCause.WRITE));
    List<LeafEntry> entries = entries();
    assertThat(assertNotLogged(new SyncMatching(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new MatchingSynced(1, ANN, entries));
    assertThat(assertNotLogged(new ReapTombstones(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new TombstonesReaped(1, ANN, 1));
    assertThat(new LogReader(NAME.bucket()).keys(directory.changeLogs())).hasSize(1);
  }

  @Test
  void logsNoCleanup() {
    assertLogged(merge(FADING, MergeCause.WRITE));
    assertThat(assertNotLogged(new CleanUpRecords(1, PARTITION, STAMP, entries(), NOW, replyTo)))
        .isEqualTo(new RecordsCleanedUp(1, ANN, 1));
  }

  private void assertLogged(Command command) {
    answerTo(command);
    assertThat(reader.keys(directory.changeLogs())).containsExactly(NAME.name().text());
  }

  private Reply assertNotLogged(Command command) {
    Reply reply = answerTo(command);
    assertThat(reader.keys(directory.changeLogs())).isEmpty();
    return reply;
  }

  private Siblings siblings() {
    return directory.store(PARTITION).get(NAME).siblings();
  }

  private List<LeafEntry> entries() {
    return List.of(PartitionReader.entry(NAME, directory.store(PARTITION).get(NAME)));
  }

  private Command create(Payload payload, VersionVector seen, Durability durability) {
    var identity = Identities.atMillis(NOW + siblings().size());
    return new CreateVersion(
        1, PARTITION, NAME, seen, payload, identity, THREE, durability, NOW, replyTo);
  }

  private Command merge(Siblings siblings, MergeCause cause) {
    return new Merge(1, PARTITION, NAME, siblings, THREE, cause, Durability.OS, NOW, replyTo);
  }
}
