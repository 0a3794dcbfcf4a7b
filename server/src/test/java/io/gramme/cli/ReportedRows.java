package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/**
 * The commands and client methods that report on more than one key, or that change properties,
 * indexes or users. A new one adds a row.
 *
 * <p>The bucket of a row has a feed, the index {@code n_num}, an expiry and the keys k1 to k3, with
 * values such as {@code {"n":1}}. Its user may get them.
 */
final class ReportedRows {

  /** Asserts that the healed ring shows what a command has reported. */
  @FunctionalInterface
  interface Check<T> {
    void run(ReportedCell cell, T report) throws Exception;
  }

  /** Prepares what only one row needs. */
  @FunctionalInterface
  interface Setup {
    void run(ReportedCell cell) throws Exception;
  }

  /** Returns its report, or throws if it fails or warns. */
  @FunctionalInterface
  interface Command<T> {
    T run(ReportedCell cell) throws Exception;
  }

  /**
   * @param creation what the member has in every state
   * @param write what the member can miss
   */
  record Row<T>(String name, Command<T> command, Check<T> check, Setup creation, Setup write) {

    Row(String name, Command<T> command, Check<T> check) {
      this(name, command, check, cell -> {}, cell -> {});
    }

    Row<T> creating(Setup setup) {
      return new Row<>(name, command, check, setup, write);
    }

    Row<T> writing(Setup setup) {
      return new Row<>(name, command, check, creation, setup);
    }

    /** Runs the command, and returns the check of its report. */
    ThrowingRunnable runIn(ReportedCell cell) throws Exception {
      T report = command.run(cell);
      return () -> check.run(cell, report);
    }
  }

  private static final Pattern KEY = Pattern.compile("(?m)(?<=^|\")k\\d\\b");
  private static final List<String> KEYS = List.of("k1", "k2", "k3");
  private static final String SECRETS = "/admin/users/secrets";
  private static final String SECURITY = "/admin/security";
  private static final Query RANGE = Query.range("n_num", 0, 9);

  private ReportedRows() {}

  static List<Row<?>> all() {
    return Stream.of(
            ofKeys(),
            ReportedCopies.rows(),
            ofProperties(),
            ofUsers(),
            ofClient(),
            ReportedFeeds.rows(),
            ReportedMirrors.rows())
        .flatMap(List::stream)
        .toList();
  }

  private static List<Row<?>> ofKeys() {
    return List.of(
        command("count @", ReportedRows::countsAllKeys),
        command("ls @", ReportedRows::namesAllKeys),
        command(
            "ls",
            (cell, out) ->
                assertThat(out.lines().anyMatch(cell.name()::equals))
                    .isEqualTo(!cell.keys().isEmpty())),
        command("query @ $bucket", ReportedRows::namesAllKeys),
        command("query @ n_num 0 9 --values", ReportedRows::namesAllKeys),
        command("query @ n_num 0 9 --count", ReportedRows::countsAllKeys),
        command("get @/k1 @/k2 @/k3", ReportedRows::namesAllKeys),
        command("empty @ --yes", ReportedRows::leavesNoKey),
        command("empty @ --prefix k --yes", ReportedRows::leavesNoKey),
        command(
            "empty @ --reset-properties --yes",
            (cell, out) -> {
              leavesNoKey(cell, out);
              leavesNoIndex(cell, out);
            }));
  }

  private static List<Row<?>> ofProperties() {
    return List.of(
        command(
            "index add @ n_int /n",
            (cell, out) -> {
              hasBothIndexes(cell);
              assertThat(out).contains(cell.keys().size() + " values have a term");
            }),
        command("index list @", ReportedRows::namesIndex),
        command("props @", ReportedRows::namesIndex),
        command("index remove @ n_num", ReportedRows::leavesNoIndex),
        command("props @ gramme_indexes={}", ReportedRows::leavesNoIndex),
        command("props @ --reset", ReportedRows::leavesNoIndex),
        command(
            "props @ gramme_expires_in=0",
            (cell, out) -> assertThat(cell.properties().get("gramme_expires_in").asInt()).isZero()),
        withType(
            command(
                "props --type @ gramme_expires_in=0",
                (cell, out) ->
                    assertThat(cell.read("/types/@/props").at("/props/gramme_expires_in").asInt(-1))
                        .isZero())),
        new Row<>(
            "apply",
            cell ->
                cell.run(
                    "apply - --wait 10",
                    "buckets.\"default/%s\" { gramme_expires_in = 0, gramme_indexes.n_int = \"/n\" }"
                        .formatted(cell.name())),
            (cell, out) -> {
              hasBothIndexes(cell);
              assertThat(cell.properties().get("gramme_expires_in").asInt()).isZero();
            }),
        command(
            "apply --print",
            (cell, out) ->
                assertThat(
                        new ObjectMapper()
                            .readTree(out)
                            .path("buckets")
                            .path("default/" + cell.name())
                            .toString())
                    .contains("n_num")),
        command("types", (cell, out) -> assertThat(out).contains(cell.name()))
            .writing(cell -> cell.send("POST", "/types/@", "{'props':{}}")),
        command(
            "types create @ n_val=2",
            (cell, out) ->
                assertThat(cell.read("/types/@/props").at("/props/n_val").asInt()).isEqualTo(2)));
  }

  private static List<Row<?>> ofUsers() {
    return List.of(
        command(
            "user add new-@",
            (cell, out) -> assertThat(cell.user("new-@")).contains("\"secrets\":1")),
        command("user list", (cell, out) -> assertThat(out).contains("default/" + cell.name())),
        command("user remove @", (cell, out) -> assertThat(cell.user("@")).isEmpty()),
        command(
            "user secret @", (cell, out) -> assertThat(cell.user("@")).contains("\"secrets\":2")),
        command(
                "user secret @ --remove-older",
                (cell, out) -> assertThat(cell.user("@")).contains("\"secrets\":1"))
            .creating(cell -> cell.send("POST", SECRETS, "{'name':'@'}"))
            .writing(cell -> {
              cell.send("POST", SECRETS + "/remove", "{'name':'@'}");
              cell.send("POST", SECRETS, "{'name':'@'}");
            }),
        // All cells share the levels, so the check cannot wait for the healed ring.
        new Row<>(
                "secure access off",
                cell -> {
                  cell.run("secure access off");
                  return cell.ring().read(1, SECURITY).path("access").asText();
                },
                (cell, levelOfPeer) -> assertThat(levelOfPeer).isEqualTo("off"))
            .writing(cell -> cell.send("POST", SECURITY, "{'access':'watch'}")),
        command(
            "grant @ put on default/@",
            (cell, out) -> assertThat(cell.user("@")).contains("\"put\"")),
        command(
            "revoke @ get on default/@",
            (cell, out) -> assertThat(cell.user("@")).isNotEmpty().doesNotContain("\"get\"")));
  }

  private static List<Row<?>> ofClient() {
    return List.of(
        new Row<>(
            "count()", cell -> cell.bucket().count(Query.allKeys()), ReportedRows::countsAllKeys),
        new Row<>(
            "query()",
            cell -> lines(cell.bucket().query(RANGE).map(it -> it.key())),
            ReportedRows::namesAllKeys),
        new Row<>(
            "queryValues()",
            cell -> lines(cell.bucket().queryValues(RANGE).map(it -> it.key())),
            ReportedRows::namesAllKeys),
        new Row<>(
            "forEachKey()",
            ReportedRows::listed,
            (cell, keys) -> {
              if (keys.isPresent()) namesAllKeys(cell, keys.get());
            }),
        // A read of named keys has the R that its caller or its bucket has chosen.
        new Row<>(
            "getAll()",
            cell ->
                cell.bucket().with(Options.DEFAULTS.r(2)).getAll(KEYS).values().stream()
                    .filter(it -> !it.isEmpty())
                    .count(),
            ReportedRows::countsAllKeys),
        change(
            "putAll()",
            cell -> cell.bucket().putAll(Map.of("k8", "8", "k9", "9")),
            (cell, none) -> assertThat(cell.keys()).contains("k8", "k9")),
        change("deleteAll()", cell -> cell.bucket().deleteAll(KEYS), ReportedRows::leavesNoKey),
        change(
            "deleteMatching()",
            cell -> cell.bucket().deleteMatching(Query.allKeys()),
            ReportedRows::leavesNoKey),
        new Row<>(
            "declareIndex()",
            cell -> cell.bucket().declareIndex("n_int", "/n", Duration.ofSeconds(10)),
            (cell, isBuilt) -> hasBothIndexes(cell)),
        new Row<>(
            "declaredIndexes()", cell -> cell.bucket().declaredIndexes(), ReportedRows::namesIndex),
        new Row<>(
            "removeIndex()",
            cell -> cell.bucket().removeIndex("n_num"),
            ReportedRows::leavesNoIndex));
  }

  /** Adds a type with the name of the cell. The member can miss its expiry. */
  static <T> Row<T> withType(Row<T> row) {
    return row.creating(cell -> cell.send("POST", "/types/@", "{'props':{'gramme_expires_in':0}}"))
        .writing(
            cell -> cell.send("PUT", "/types/@/props", "{'props':{'gramme_expires_in':9999}}"));
  }

  static Row<String> command(String line, Check<String> check) {
    return new Row<>(line, cell -> cell.run(line), check);
  }

  private static Row<String> change(String name, Consumer<ReportedCell> call, Check<String> check) {
    return new Row<>(
        name,
        cell -> {
          call.accept(cell);
          return "";
        },
        check);
  }

  private static Optional<String> listed(ReportedCell cell) {
    List<Name> keys = new ArrayList<>();
    return cell.bucket().forEachKey(2, keys::add)
        ? Optional.of(lines(keys.stream()))
        : Optional.empty();
  }

  static String lines(Stream<Name> keys) {
    return keys.map(Name::text).collect(Collectors.joining("\n"));
  }

  static void namesAllKeys(ReportedCell cell, String output) throws Exception {
    assertThat(KEY.matcher(output).results().map(MatchResult::group).toList())
        .hasSameElementsAs(cell.keys());
  }

  static void countsAllKeys(ReportedCell cell, Object count) throws Exception {
    assertThat(cell.keys()).hasSize(Integer.parseInt(count.toString().strip()));
  }

  private static void namesIndex(ReportedCell cell, Object report) {
    assertThat(report.toString()).contains("n_num");
  }

  private static void hasBothIndexes(ReportedCell cell) throws Exception {
    assertThat(cell.found("n_int/0/9")).isEqualTo(cell.found("n_num/0/9")).isEqualTo(cell.keys());
  }

  private static void leavesNoKey(ReportedCell cell, Object report) throws Exception {
    assertThat(cell.keys()).isEmpty();
  }

  private static void leavesNoIndex(ReportedCell cell, Object report) throws Exception {
    assertThat(cell.properties().path("gramme_indexes")).isEmpty();
  }
}
