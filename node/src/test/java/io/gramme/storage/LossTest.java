package io.gramme.storage;

import static io.gramme.storage.Loss.Guarantee.FILES;
import static io.gramme.storage.Loss.Guarantee.INCARNATION;
import static io.gramme.storage.Loss.Guarantee.INDEXES;
import static io.gramme.storage.Loss.Guarantee.PERMIT;
import static io.gramme.storage.Loss.Guarantee.TREES;
import static io.gramme.storage.Loss.Guarantee.VERIFICATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.BackupRestore;
import io.gramme.service.backup.files.BackupSelection;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.Loss.Guarantee;
import io.gramme.storage.convert.Conversion;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.journal.ControlJournal;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.LogUpkeep;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each cause happens to a real directory, which then restarts and shows what is void. */
class LossTest {

  private static final int PARTITION = 1;
  private static final int START_STEP = 1_000;

  /** The steps that lead to a loss. */
  private interface Cause {
    void happen() throws IOException;
  }

  private final Random random = new Random(1);
  private final Scratch scratch = Scratch.create();
  private final FailingEngine.Switch disk = new FailingEngine.Switch();

  /** What other causes of the same history void, which only the restart shows. */
  private final Set<Guarantee> ofOtherCauses = EnumSet.noneOf(Guarantee.class);

  private Path root = scratch.at("data");
  private EngineChoice engine = EngineChoice.LEVELDB_JNI;
  private String boot = "monday";
  private int firstStart = 1;
  private DataDirectory directory;
  private long incarnation;
  private long permit;

  @AfterEach
  void close() {
    if (directory != null) directory.close();
    scratch.close();
  }

  @Test
  void voidsNothingAfterCleanStopAndRestartOfTheMachine() {
    begin();
    boot = "tuesday";
    restart();
    assertThat(voidedAfterRestart()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void voidsExactlyItsRow(Loss loss) throws IOException {
    if (loss == Loss.MEMORY_ENGINE) engine = EngineChoice.MEMORY;
    begin();
    causeOf(loss).happen();
    Set<Guarantee> expected = rowOf(loss);
    if (loss.found() == Loss.Found.WHILE_RUNNING)
      assertThat(voidedNow())
          .as("before the restart")
          .containsExactlyElementsOf(
              expected.stream()
                  .filter(Set.of(INCARNATION, PERMIT, VERIFICATION)::contains)
                  .toList());
    restart();
    if (loss == Loss.DAMAGED_JOURNAL)
      assertThat(new ControlJournal(root, directory).isWhole()).isFalse();
    expected.addAll(ofOtherCauses);
    assertThat(voidedAfterRestart()).containsExactlyElementsOf(expected);
    restart();
    assertThat(directory.permit().id() != permit)
        .as("the stored permit is void")
        .isEqualTo(expected.contains(PERMIT));
  }

  /** The start takes the damaged write for the end of a crash, and reports nothing itself. */
  @Test
  void requiresRepairOfLastWriteThatConversionFoundDamaged() throws IOException {
    begin();
    convertDamagedLog();
    restart();
    assertThat(store().get(Cart.key(2))).isEqualTo(LocalRecord.NONE);
    assertThat(directory.repairs().pending()).isNotEmpty();
  }

  @Test
  void findsLossOfPowerAgainWhenItsRepairCouldNotBeRecorded() throws IOException {
    begin();
    Path obstacle = obstruct("owed-repairs/" + (directory.startCount() + 1));
    losePower();
    assertThatThrownBy(this::restart).isInstanceOf(StorageFailedException.class);
    Files.delete(obstacle);
    restart();
    assertThat(voidedAfterRestart()).containsExactlyElementsOf(rowOf(Loss.POWER_LOSS));
  }

  @Test
  void voidsIncarnationAndPermitWhenDamageCannotBeRecorded() throws IOException {
    begin();
    obstruct("identity");
    readDamagedEntry();
    assertThat(voidedNow()).containsExactly(INCARNATION, PERMIT);
    assertThat(root.resolve("voter-permit")).doesNotExist();
  }

  @Test
  void voidsPermitWhoseFileSurvivesDamage() throws IOException {
    begin();
    Path file = root.resolve("voter-permit");
    byte[] granted = Files.readAllBytes(file);
    Files.delete(file);
    Files.createDirectories(file.resolve("obstacle"));
    readDamagedEntry();
    assertThat(voidedNow()).containsExactly(INCARNATION, PERMIT, VERIFICATION);
    assertThatThrownBy(() -> directory.requestSetAside("a delete was reaped since"))
        .isInstanceOf(StorageFailedException.class);
    directory.close();
    new DurableFolder(file).delete();
    Files.write(file, granted);
    var files =
        DirectoryFiles.ofStopped(
            root, DirectoryIdentity.readFrom(identityFile()), random::nextLong);
    assertThat(files.permit().id()).isEqualTo(ContinuityPermit.NONE);
  }

  /** Lets each write of a small file fail, as on a full disk. */
  private Path obstruct(String name) throws IOException {
    return Files.createDirectory(root.resolve(name + ".new"));
  }

  private DurableFile identityFile() {
    return new DurableFile(root.resolve("identity"));
  }

  @Test
  void equalsTheTableInTheManual() throws IOException {
    List<String> table =
        Files.readAllLines(Path.of("../docs/develop/architecture.md")).stream()
            .dropWhile(line -> !line.startsWith("| loss | cause |"))
            .takeWhile(line -> !line.isEmpty())
            .filter(line -> !line.startsWith("|---"))
            .map(line -> line.replaceFirst("^(\\|[^|]+\\|)[^|]+\\|", "$1"))
            .toList();
    List<String> expected = new ArrayList<>();
    expected.add(line("loss", it -> " " + it.name().toLowerCase(Locale.ROOT)));
    for (Loss loss : Loss.values())
      expected.add(line("`" + loss + "`", it -> loss.voids(it) ? " x" : ""));
    assertThat(table).containsExactlyElementsOf(expected);
  }

  /** A line of the table, without the text of its cause. */
  private static String line(String name, Function<Guarantee, String> cell) {
    return Stream.of(Guarantee.values())
        .map(cell)
        .collect(Collectors.joining(" |", "| " + name + " |", " |"));
  }

  private Cause causeOf(Loss loss) {
    return switch (loss) {
      case EMPTY_DIRECTORY -> this::deleteDatabaseAndIdentity;
      case MEMORY_ENGINE -> directory::close;
      case KILL -> this::kill;
      case POWER_LOSS -> this::losePower;
      case POWER_LOSS_WITH_GAP -> this::losePowerAndFirstLog;
      case CHANGED_LAST_WRITE -> this::killAndChangeLastWrite;
      case EARLIER_DAMAGE -> this::markSuspect;
      case DAMAGED_LOG -> this::damageLog;
      case DAMAGED_TABLE -> this::damageTable;
      case LOST_DATABASE -> this::deleteDatabase;
      // No node has created a journal here, so the check after the restart finds it missing.
      case DAMAGED_JOURNAL -> directory::close;
      case FAILED_WRITE -> this::failWriteOnFullDisk;
      case IO_ERROR -> this::failWrite;
      case DAMAGED_ENTRY -> this::readDamagedEntry;
      case REMOVED_ENTRY -> this::removeDamagedEntry;
      case INCOMPLETE_CHANGE_LOG -> this::findDamagedLabelOfChangeLog;
      case OLDER_COPY ->
          () -> assertThat(directory.copies().repairIfCopied(START_STEP / 2, 0)).isTrue();
      case HINTS_OF_OLDER_COPY -> directory::onHintsCopied;
      case OUTDATED_DATA -> this::requestSetAside;
      case DAMAGE_IN_CONVERSION -> this::convertDamagedLog;
      case RESTORE -> this::restore;
    };
  }

  /** Opens a directory with a table and a log, for which every guarantee holds. */
  private void begin() {
    restart();
    put(1);
    firstStart = START_STEP;
    restart();
    put(2);
    repairAndEnrol();
    assertThat(voidedNow()).isEmpty();
  }

  private void repairAndEnrol() {
    directory.repairs().pending().forEach(directory.repairs()::complete);
    permit = directory.permit().grant();
    incarnation = directory.incarnation();
  }

  private Set<Guarantee> voidedNow() {
    Set<Guarantee> voided = EnumSet.noneOf(Guarantee.class);
    if (directory.incarnation() != incarnation) voided.add(INCARNATION);
    if (directory.permit().id() != permit) voided.add(PERMIT);
    if (!directory.repairs().pending().isEmpty()) voided.add(VERIFICATION);
    return voided;
  }

  private Set<Guarantee> voidedAfterRestart() {
    Set<Guarantee> voided = voidedNow();
    if (directory.past() == Database.Past.SUSPECT) voided.add(FILES);
    if (!store().hasCompleteIndexes()) voided.add(INDEXES);
    if (rebuildsTrees()) voided.add(TREES);
    return voided;
  }

  /** Only a rebuild of the trees writes this flag. */
  private boolean rebuildsTrees() {
    store().roots();
    return directory.writer().get(EntryKind.COUNTED.firstOf(PARTITION)).isPresent();
  }

  private static Set<Guarantee> rowOf(Loss loss) {
    Set<Guarantee> row = EnumSet.allOf(Guarantee.class);
    row.removeIf(guarantee -> !loss.voids(guarantee));
    return row;
  }

  private void deleteDatabaseAndIdentity() throws IOException {
    deleteDatabase();
    Files.delete(root.resolve("identity"));
  }

  private void deleteDatabase() throws IOException {
    directory.close();
    new DurableFolder(root.resolve("db")).delete();
  }

  /** Leaves the identity of a running node. No background work of the engine changes the rest. */
  private void kill() throws IOException {
    byte[] running = Files.readAllBytes(root.resolve("identity"));
    directory.close();
    Files.write(root.resolve("identity"), running);
  }

  private void losePower() throws IOException {
    kill();
    boot = "tuesday";
  }

  private void losePowerAndFirstLog() throws IOException {
    losePower();
    Path log = log();
    Files.move(log, log.resolveSibling("000099.log"));
    Files.createFile(log);
  }

  private void killAndChangeLastWrite() throws IOException {
    kill();
    changeLastWrite();
  }

  private void damageLog() throws IOException {
    directory.close();
    changeLastWrite();
  }

  private void changeLastWrite() throws IOException {
    Scratch.flip(log(), (int) Files.size(log()) - 3);
  }

  private void damageTable() throws IOException {
    directory.close();
    TableDamage.HALF.applyTo(Scratch.newest(root.resolve("db"), FolderInspection.TABLES));
  }

  private void markSuspect() throws IOException {
    directory.close();
    DirectoryIdentity.readFrom(identityFile()).foundSuspect(incarnation).writeTo(identityFile());
    ofOtherCauses.add(FILES);
  }

  private void failWriteOnFullDisk() {
    disk.fail(new StorageFailedException("No space left on device"));
    assertThat(tryPut(3)).isNotEqualTo(Answer.STORED);
    disk.repair();
  }

  private void failWrite() {
    disk.next(FailingEngine.Next.HAPPENS_AND_FAILS);
    assertThat(tryPut(3)).isEqualTo("FAILED");
  }

  private void readDamagedEntry() {
    overwrite(EntryKind.VOTER.firstOf(PARTITION));
    store().voterEntry();
  }

  private void removeDamagedEntry() {
    recoverFromFirstDamage();
    store().scrub(Optional.empty(), 100);
  }

  private void findDamagedLabelOfChangeLog() {
    recoverFromFirstDamage();
    directory.changeLogs().follow(Cart.CART.bucket()::equals, () -> 1L << 40);
    put(3);
    List<byte[]> labels = new ArrayList<>();
    EntryKind kind = EntryKind.LOG_LABEL;
    directory
        .writer()
        .scan(kind.firstOf(EntryKind.NODE), kind.endOf(EntryKind.NODE), (k, v) -> labels.add(k));
    overwrite(labels.get(0));
    var upkeep = new LogUpkeep(directory.changeLogs(), Duration.ofDays(1));
    while (upkeep.isDue()) upkeep.slice();
  }

  /** Only the first damage of a start counts as such, so the next cause acts alone. */
  private void recoverFromFirstDamage() {
    readDamagedEntry();
    repairAndEnrol();
    ofOtherCauses.addAll(rowOf(Loss.DAMAGED_ENTRY));
    ofOtherCauses.remove(VERIFICATION);
  }

  private void requestSetAside() {
    directory.requestSetAside("a delete was reaped since");
    ofOtherCauses.addAll(rowOf(Loss.EMPTY_DIRECTORY));
  }

  private void convertDamagedLog() throws IOException {
    damageLog();
    assertThatThrownBy(() -> Conversion.of(root, EngineContract.SMALL).run(progress -> {}))
        .hasMessageContaining("is damaged");
    ofOtherCauses.addAll(rowOf(Loss.EARLIER_DAMAGE));
  }

  private void restore() {
    Path backups = scratch.at("backups");
    var options =
        new NodeBackup.Options(new BackupManifest.RingInfo(3, 64, 1), 1, () -> Long.MAX_VALUE);
    try (DataDirectory hints = open(root.resolve("hints"))) {
      new NodeBackup(root, directory, hints, new BackupRepository(backups))
          .run(options, 1, progress -> {}, () -> false);
    }
    root = scratch.at("restored");
    new BackupRestore(BackupSelection.of(List.of(backups)).manifests().get(0), root)
        .restore(random::nextLong, Instant.parse("2026-11-23T12:00:00Z"), bytes -> {});
    // On another boot id, the start would also find a loss of power.
    boot = BootId.readFrom(BootId.LINUX).value();
  }

  private void put(int number) {
    assertThat(tryPut(number)).isEqualTo(Answer.STORED);
  }

  private String tryPut(int number) {
    Answer answer = new Answer();
    var key = Cart.key(number);
    store().put(key, store().get(key), Cart.holding(number), Durability.SYNC, answer);
    return answer.await();
  }

  private void overwrite(byte[] key) {
    Answer answer = new Answer();
    var garbage = new EntryChange.Put(key, new byte[] {1, 2, 3, 4, 5});
    directory.writer().submit(List.of(garbage), Durability.SYNC, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private Store store() {
    return directory.store(PARTITION);
  }

  private Path log() {
    return Scratch.newest(root.resolve("db"), FolderInspection.LOGS);
  }

  private void restart() {
    if (directory != null) directory.close();
    directory = open(root);
  }

  private DataDirectory open(Path folder) {
    return TestDirectory.at(folder, EngineContract.SMALL.withEngine(engine))
        .node(Cart.ANN)
        .firstStart(firstStart)
        .engines(real -> new FailingEngine(real, disk))
        .boot(new BootId(boot))
        .open();
  }
}
