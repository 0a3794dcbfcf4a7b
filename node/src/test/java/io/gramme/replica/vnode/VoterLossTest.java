package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.BackupRestore;
import io.gramme.service.backup.files.BackupSelection;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.convert.Conversion;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.journal.ControlJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events after which a replica still votes, and those after which it must enrol. */
class VoterLossTest extends VoterFixture {

  private static final EngineChoice ENGINE = EngineChoice.LEVELDB_JNI;
  private static final Promised VOTE = new Promised(1, ANN, Siblings.of(proposal(5)), true, 0);

  private int kills;

  @BeforeEach
  void vote() {
    open(root, ENGINE, "monday");
    enrol();
    assertThat(answerTo(accept(proposal(5)))).isEqualTo(STORED);
  }

  @Test
  void votesAfterKillAndAfterLossOfPower() {
    Path killed = kill(root, "monday");
    assertThat(read()).isEqualTo(VOTE);
    kill(killed, "tuesday");
    assertThat(directory.repairs().reasons().values()).anyMatch(it -> it.contains("restarted"));
    assertThat(read()).isEqualTo(VOTE);
  }

  @Test
  void votesAfterScrubAndConversion() {
    scrub();
    directory.close();
    Conversion.of(root, EngineContract.SMALL).run(progress -> {});
    open(root, EngineChoice.ROCKSDB, "monday");
    assertThat(read()).isEqualTo(VOTE);
    assertThat(highestPromise()).isEqualTo(STEP);
  }

  @Test
  void damagedRecordEndsVotes() {
    MemoryVnodes.damage(directory, PARTITION);
    assertThat(answerTo(prepare(NAME, 0))).isEqualTo(refused(Reason.RECORD_DAMAGED));
    assertMustEnrol();
  }

  @Test
  void removalOfDamagedRecordEndsLaterEnrolments() {
    MemoryVnodes.damage(directory, PARTITION);
    answerTo(prepare(NAME, 0));
    enrol();
    long losses = voters.losses(PARTITION);
    scrub();
    assertThat(answerTo(enrol(0, losses))).isEqualTo(refused(Reason.NOT_ENROLLED));
    assertMustEnrol();
  }

  @Test
  void damagedVoterEntryEndsVotesAtScrub() {
    damageVoterEntry();
    scrub();
    assertMustEnrol();
  }

  @Test
  void enrolmentReplacesDamagedVoterEntry() {
    damageVoterEntry();
    forgetPromises();
    assertDoesNotVote();
    enrol();
    forgetPromises();
    assertThat(read().siblings()).isEqualTo(VOTE.siblings());
  }

  @Test
  void failedWriteEndsVotesNowAndAtNextStart() {
    disk.next(FailingEngine.Next.HAPPENS_AND_FAILS);
    assertThat(answerTo(accept(proposal(6)))).isEqualTo(refused(Reason.STORE_FAILED));
    assertDoesNotVote();
    Awaitility.await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(1))
        .until(() -> answerTo(enrol(0, voters.losses(PARTITION))).equals(STORED));
    assertThat(read()).isEqualTo(new Promised(1, ANN, Siblings.of(proposal(6)), false, 0));
    Path killed = kill(root, "monday");
    assertDoesNotVote();
    enrol();
    kill(killed, "monday");
    assertThat(read().siblings()).isEqualTo(Siblings.of(proposal(6)));
  }

  @Test
  void damagedLogEndsVotes() throws IOException {
    directory.close();
    Path log = Scratch.newest(root.resolve("db"), FolderInspection.LOGS);
    Scratch.flip(log, (int) Files.size(log) - 3);
    open(root, ENGINE, "monday");
    assertMustEnrol();
  }

  @Test
  void changedLastRecordEndsVotesAfterKill() throws IOException {
    Path log = crash();
    Scratch.flip(log, (int) Files.size(log) - 3);
    open(root, ENGINE, "monday");
    assertMustEnrol();
  }

  @Test
  void incompleteLastRecordKeepsVotesAfterKill() throws IOException {
    byte[] beginning = {1, 2, 3, 4, 100, 0, 1, 5, 6};
    Files.write(crash(), beginning, StandardOpenOption.APPEND);
    open(root, ENGINE, "monday");
    assertThat(read()).isEqualTo(VOTE);
  }

  /** Closes the directory without its clean flag, and returns the newest log. */
  private Path crash() throws IOException {
    byte[] running = Files.readAllBytes(root.resolve("identity"));
    directory.close();
    Files.write(root.resolve("identity"), running);
    return Scratch.newest(root.resolve("db"), FolderInspection.LOGS);
  }

  @Test
  void damageThatConversionHasMarkedEndsVotes() throws IOException {
    directory.close();
    DurableFile file = new DurableFile(root.resolve("identity"));
    DirectoryIdentity.readFrom(file).foundSuspect(1).writeTo(file);
    open(root, ENGINE, "monday");
    assertMustEnrol();
  }

  @Test
  void lostJournalEndsVotes() throws IOException {
    directory.repairs().complete(directory.startCount());
    directory.close();
    new DurableFolder(root.resolve("journal")).delete();
    open(root, ENGINE, "monday");
    assertThat(new ControlJournal(root, directory).isWhole()).isFalse();
    assertMustEnrol();
  }

  @Test
  void outdatedDataEndsVotes() {
    directory.requestSetAside("a test");
    assertMustEnrol();
  }

  @Test
  void recognisedCopyEndsVotes() {
    directory.close();
    try (DataDirectory later =
        DataDirectory.open(root, Optional.of(ANN), 1_000, EngineContract.SMALL, random::nextLong)) {
      assertThat(later.permit().id()).isNotZero();
      assertThat(later.copies().repairIfCopied(500, 0)).isTrue();
    }
    open(root, ENGINE, "monday");
    assertDoesNotVote();
  }

  @Test
  void restoredBackupDoesNotVoteButItsOriginDoes() {
    var repository = new BackupRepository(scratch.at("backups"));
    var options =
        new NodeBackup.Options(new BackupManifest.RingInfo(3, 64, NOW), 1, () -> Long.MAX_VALUE);
    try (DataDirectory hints =
        TestDirectory.at(root.resolve("hints"), EngineContract.SMALL.withEngine(ENGINE))
            .node(ANN)
            .randomness(random::nextLong)
            .open()) {
      var node = new NodeBackup(root, directory, hints, repository);
      node.run(options, NOW, progress -> {}, () -> false);
    }
    assertThat(read()).isEqualTo(VOTE);
    directory.close();
    new BackupRestore(
            BackupSelection.of(List.of(scratch.at("backups"))).manifests().get(0),
            scratch.at("restored"))
        .restore(random::nextLong, Instant.parse("2026-11-23T12:00:00Z"), bytes -> {});
    open(scratch.at("restored"), ENGINE, "monday");
    assertDoesNotVote();
    enrol();
    assertThat(read()).isEqualTo(new Promised(1, ANN, VOTE.siblings(), false, 0));
  }

  private void assertMustEnrol() {
    assertDoesNotVote();
    kill(root, "monday");
    assertDoesNotVote();
  }

  /** Continues with the files as they are now, and returns their folder. */
  private Path kill(Path running, String boot) {
    Path copy = scratch.copyOf(running, "killed-" + ++kills);
    directory.close();
    open(copy, ENGINE, boot);
    return copy;
  }

  private void scrub() {
    answerTo(new ScrubEntries(1, PARTITION, Blob.EMPTY, 100, NOW, replyTo));
  }

  private void damageVoterEntry() {
    Answer answer = new Answer();
    var garbage = new EntryChange.Put(EntryKind.VOTER.firstOf(PARTITION), new byte[20]);
    directory.writer().submit(List.of(garbage), Durability.SYNC, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }
}
