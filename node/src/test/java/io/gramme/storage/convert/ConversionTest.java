package io.gramme.storage.convert;

import static io.gramme.storage.convert.StoppedNode.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.DataDirectory;
import io.gramme.storage.Database;
import io.gramme.storage.Scratch;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.Table;
import io.gramme.storage.engine.Tables;
import io.gramme.storage.files.Checksum;
import io.gramme.storage.journal.ControlJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A conversion keeps every entry, wherever it ends. */
@Tag("cluster")
class ConversionTest {

  private static final int COUNT = 200;

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path root = scratch.at("data");
  private final StoppedNode node = new StoppedNode(root);

  /** The second start moves the first half into tables. The other half is in the logs. */
  private void fill(EngineChoice engine) {
    node.run(engine, started -> started.write(0, COUNT / 2));
    node.run(engine, started -> started.write(COUNT / 2, COUNT));
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void keepsIdentityAndOldFilesUntilNextStart(EngineChoice engine) throws IOException {
    fill(engine);
    long log = Table.numberOf(Scratch.newest(root.resolve("db"), FolderInspection.LOGS));
    for (long next = log + 1; next < log + 5; next++) {
      Path table = root.resolve("db").resolve("%06d.sst".formatted(next));
      if (Files.notExists(table)) Files.writeString(table, "a table that a stop left unfinished");
    }
    String identity = Files.readString(root.resolve("identity"));
    Map<Path, String> old = contents(root.resolve("db"));

    assertThat(node.convert()).extracting(Conversion.Converted::part).endsWith(Part.RECORDS);
    assertThat(node.convert()).as("a second conversion").isEmpty();

    assertThat(root.resolve("identity")).hasContent(identity);
    assertThat(contents(root.resolve("db.before-conversion"))).isEqualTo(old);
    assertThat(Tables.of(EngineKind.ROCKSDB, root.resolve("db"), StorageSettings.DEFAULTS).live())
        .isNotEmpty()
        .noneMatch(table -> table.level() == 0);
    assertConverted(node, COUNT);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void convertsKilledNodeWhoseNextStartChangesIncarnation(EngineChoice engine) {
    AtomicLong incarnation = new AtomicLong();
    node.run(
        engine,
        started -> {
          started.write(0, 50);
          incarnation.set(started.records().incarnation());
          scratch.copyOf(root, "killed");
        });
    StoppedNode killed = new StoppedNode(scratch.at("killed"));
    killed.convert();
    killed.run(
        EngineChoice.ROCKSDB,
        started -> {
          started.assertHolds(50);
          assertThat(started.records().incarnation()).isNotEqualTo(incarnation.get());
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void leavesLogsThatMayLackWritesToNextStart(boolean hasSecondLog) throws IOException {
    node.run(
        EngineChoice.LEVELDB_JNI,
        started -> {
          started.write(0, 50);
          scratch.copyOf(root, "killed");
        });
    StoppedNode killed = new StoppedNode(scratch.at("killed"));
    Path log = Scratch.newest(killed.root().resolve("db"), FolderInspection.LOGS);
    if (hasSecondLog) {
      Files.move(log, log.resolveSibling("000099.log"));
      Files.createFile(log);
    } else {
      Scratch.flip(log, (int) Files.size(log) - 1);
    }

    assertRefused(Conversion.of(killed.root(), SETTINGS), "its logs may lack writes");

    killed.run(started -> {});
    assertThat(killed.convert()).isNotEmpty();
  }

  @Test
  void losesNothingWhenKilledAtAnyStep() {
    fill(EngineChoice.LEVELDB_JAVA);
    List<String> steps = new ArrayList<>();
    Conversion.of(root, SETTINGS)
        .run(progress -> {
          if (progress.phase() == Conversion.Phase.CHECKING) return;
          String step = progress.part() + "-" + progress.phase() + "-" + progress.done();
          steps.add(step);
          copyAsKilled(step + "-start");
          copyAsKilled(step + "-convert");
        });
    assertThat(steps).contains("HINTS-COPYING-0", "HINTS-COMPARING-0", "RECORDS-REPLACING-2");
    for (String step : steps) {
      StoppedNode startedFirst = new StoppedNode(scratch.at(step + "-start"));
      startedFirst.run(started -> {
        started.assertHolds(COUNT);
        started.write(COUNT, COUNT + 1);
      });
      assertThat(remains(startedFirst.root())).as(step).isEmpty();
      startedFirst.convert();
      assertConverted(startedFirst, COUNT + 1);

      StoppedNode convertedAgain = new StoppedNode(scratch.at(step + "-convert"));
      convertedAgain.convert();
      assertConverted(convertedAgain, COUNT);
    }
  }

  /** An open engine can delete a file during the copy. */
  private void copyAsKilled(String name) {
    for (int left = 10; ; left--) {
      try {
        scratch.copyOf(root, name);
        return;
      } catch (UncheckedIOException e) {
        if (left == 0) throw e;
        new Scratch(scratch.at(name)).close();
      }
    }
  }

  @Test
  void refusesRunningNode() {
    node.run(
        EngineChoice.LEVELDB_JNI,
        started -> assertThatThrownBy(node::convert).hasMessageContaining("is in use by process"));
  }

  @Test
  void changesNothingWhenSettingOrDiskPreventsIt() throws IOException {
    fill(EngineChoice.LEVELDB_JNI);
    long reserve = SETTINGS.safeguards().minFreeBytes();
    AtomicLong free = new AtomicLong(reserve + 1_000);
    Map<Path, String> before = contents(root);

    assertRefused(Conversion.of(root, SETTINGS.withEngine(EngineChoice.LEVELDB_JNI)), "to auto");
    assertRefused(new Conversion(root, SETTINGS, free::get), "the conversion needs");
    free.set(2 * reserve);
    assertThatThrownBy(() ->
            new Conversion(root, SETTINGS, free::get)
                .run(progress -> {
                  if (progress.part() == Part.RECORDS) free.set(reserve - 1);
                }))
        .hasMessageContaining("fell below");

    assertThat(contents(root)).isEqualTo(before);
  }

  /** The Java engine returns a changed value without an error. */
  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA"})
  void leavesDamagedTableToNextStart(EngineChoice engine) throws IOException {
    fill(engine);
    Path table = Scratch.newest(root.resolve("db"), FolderInspection.TABLES);
    Scratch.flip(table, Files.readString(table, StandardCharsets.ISO_8859_1).indexOf("item "));

    assertRefused(Conversion.of(root, SETTINGS), "is damaged");

    assertThat(remains(root)).isEmpty();
    node.run(started -> {
      assertThat(started.records().past()).isEqualTo(Database.Past.SUSPECT);
      assertThat(started.records().damageSetAside()).isTrue();
    });
    assertThat(node.convert()).isNotEmpty();
  }

  @Test
  void keepsOldFilesWhenFirstStartFindsDamage() throws IOException {
    fill(EngineChoice.LEVELDB_JNI);
    Map<Path, String> old = contents(root.resolve("db"));
    node.convert();
    Files.delete(root.resolve("db/CURRENT"));

    try (DataDirectory failedStart = StoppedNode.open(root, EngineChoice.AUTO)) {
      assertThat(failedStart.damageSetAside()).isTrue();
      new ControlJournal(root, failedStart).onClosed();
    }
    node.run(started -> {});

    assertThat(contents(root.resolve("db.before-conversion-3"))).isEqualTo(old);
  }

  @Test
  void causesNoCompactionOfEverything() throws IOException {
    fill(EngineChoice.LEVELDB_JNI);
    Files.delete(root.resolve("swept"));
    node.convert();
    node.run(started -> assertThat(started.records().compactions().prepare()).isEmpty());
  }

  private static void assertRefused(Conversion conversion, String reason) {
    assertThatThrownBy(() -> conversion.run(progress -> {}))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining(reason);
  }

  private static void assertConverted(StoppedNode node, int count) {
    node.run(started -> {
      assertThat(started.records().engineKind()).isEqualTo(EngineKind.ROCKSDB);
      assertThat(started.hints().engineKind()).isEqualTo(EngineKind.ROCKSDB);
      assertThat(started.records().past()).isEqualTo(Database.Past.CLEAN);
      started.assertHolds(count);
    });
    assertThat(remains(node.root())).isEmpty();
  }

  private static List<Path> remains(Path root) {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(each -> each.getFileName().toString().matches("(db|journal)\\..*"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Map<Path, String> contents(Path folder) throws IOException {
    Map<Path, String> sums = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList())
        sums.put(
            folder.relativize(file),
            Checksum.of(Files.readString(file, StandardCharsets.ISO_8859_1)));
    }
    return sums;
  }
}
