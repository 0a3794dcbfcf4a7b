package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.ReportedRows.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link ReportedRows} of exports, imports and restores. */
final class ReportedCopies {

  private static final String OF_BUCKET =
      "{'type':'default','bucket':'@','props':{'notfound_ok':false}}";
  private static final String OF_TYPE = "{'type':'@','props':{'gramme_expires_in':0}}";
  private static final String ROWS = "id,m\nk1,8\nk9,9\n";

  private ReportedCopies() {}

  static List<Row<?>> rows() {
    return List.of(
        new Row<>("export BUCKET", cell -> exported(cell, "export @"), ReportedCopies::exportsAll),
        new Row<>("export", cell -> exported(cell, "export"), ReportedCopies::exportsAll),
        new Row<>(
            "import",
            cell ->
                cell.run(
                    "import - --bucket @ --key id --declare m:num --add-missing --state ~/@#",
                    "id,m\nk8,8\nk9,9\n"),
            (cell, out) -> assertThat(cell.found("m_num/0/9")).containsExactly("k8", "k9")),
        new Row<>(
            "import --overwrite",
            cell -> cell.run("import - --bucket @ --key id --overwrite --state ~/@#", ROWS),
            (cell, out) ->
                assertThat(cell.read("/buckets/@/keys/k1?r=all").path("m").asInt()).isEqualTo(8)),
        new Row<>(
            "import of properties",
            cell -> cell.run("import - --state ~/@#", export(cell, OF_BUCKET)),
            ReportedCopies::sparesKeys),
        ReportedRows.withType(
            new Row<>(
                "import of a type",
                cell -> cell.run("import - --state ~/@# --json", export(cell, OF_TYPE)),
                (cell, out) -> assertThat(out).contains("gramme_expires_in is 0 in the source"))),
        new Row<>(
            "import --verify",
            cell -> compared(cell, OF_BUCKET).required("keys"),
            ReportedRows::countsAllKeys),
        ReportedRows.withType(
            new Row<>(
                "import --verify of a type",
                cell -> compared(cell, OF_TYPE).required("different_properties").asInt(),
                (cell, differences) -> assertThat(differences).isOne())),
        new Row<>(
                "restore --into",
                cell -> {
                  CommandRun run = restored(cell);
                  if (run.exit() != 0) throw new ReportedCell.NoSuccessException(run);
                  return run;
                },
                ReportedCopies::hasKeysOfBackup)
            .creating(ReportedCopies::backUpOtherRing),
        new Row<>(
                "restore --into --force after a delete",
                cell -> restored(cell),
                (cell, run) -> {
                  if (run.exit() == 0) hasKeysOfBackup(cell, run);
                })
            .creating(ReportedCopies::backUpOtherRing)
            .writing(ReportedCopies::deleteKeyOfBackup),
        new Row<>(
                "export --from-backup after a delete",
                cell -> {
                  cell.run("export @ --from-backup ~/@/backups -o ~/@#.jsonl");
                  return cell.run("import ~/@#.jsonl --add-missing --state ~/@#");
                },
                ReportedCopies::hasKeysOfBackup)
            .creating(ReportedCopies::backUpOtherRing)
            .writing(ReportedCopies::deleteKeyOfBackup));
  }

  /** The ring has keys of other cells, so each restore needs {@code --force}, and warns. */
  private static CommandRun restored(ReportedCell cell) {
    return cell.runWithAnyWarning(
        "restore --from ~/@/backups --keep-properties --force --into " + cell.address());
  }

  private static void deleteKeyOfBackup(ReportedCell cell) throws Exception {
    cell.send("PUT", "/buckets/@/keys/k8?pw=2", "{}");
    cell.send("DELETE", "/buckets/@/keys/k8?pw=2&r=2", "");
  }

  private static void hasKeysOfBackup(ReportedCell cell, Object report) throws Exception {
    assertThat(cell.keys()).contains("k8", "k9");
  }

  /** The lines of an export about the bucket of a cell. */
  private static String exported(ReportedCell cell, String command) throws IOException {
    cell.run(command + " -o ~/@#.jsonl");
    try (Stream<String> all =
        Files.lines(cell.folder().resolve(cell.name() + "-at" + cell.member() + ".jsonl"))) {
      return all.filter(it -> it.contains('"' + cell.name() + '"'))
          .collect(Collectors.joining("\n"));
    }
  }

  /** An export with one line of properties, and without keys. */
  private static String export(ReportedCell cell, String line) {
    return ("{'gramme_export':1}\n" + line + "\n{'end':true,'keys':0}\n")
        .replace("@", cell.name())
        .replace('\'', '"');
  }

  /** A complete comparison is a report, although its differences give it an exit code. */
  private static JsonNode compared(ReportedCell cell, String line) throws IOException {
    CommandRun run = cell.runWithAnyExit("import - --verify --json", export(cell, line));
    JsonNode report = new ObjectMapper().readTree(run.out());
    if (!report.path("complete").asBoolean()) throw new ReportedCell.NoSuccessException(run);
    return report;
  }

  /** Each cell has its own backup, so that no other cell restores its keys. */
  private static void backUpOtherRing(ReportedCell cell) throws Exception {
    Path folder = cell.folder().resolve(cell.name());
    LocalRing other = LocalRing.create(folder, 1, 1);
    try {
      for (String key : List.of("k8", "k9"))
        other.change(LocalRing.put("/buckets/" + cell.name() + "/keys/" + key, "restored"));
      other.backUp(Instant.now());
    } finally {
      other.stop();
    }
  }

  private static void exportsAll(ReportedCell cell, String lines) throws Exception {
    ReportedRows.namesAllKeys(cell, lines);
    assertThat(lines).contains("n_num", "gramme_expires_in");
  }

  /** An import changes the properties only of a bucket without keys. */
  private static void sparesKeys(ReportedCell cell, String output) throws Exception {
    if (!cell.keys().isEmpty())
      assertThat(cell.properties().get("notfound_ok").asBoolean()).isTrue();
  }
}
