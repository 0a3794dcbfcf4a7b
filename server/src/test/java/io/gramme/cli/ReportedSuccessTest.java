package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.ReportedRows.Row;
import io.gramme.client.ClientSettings;
import io.gramme.client.Coordination;
import io.gramme.client.GrammeClient;
import io.gramme.client.GrammeException;
import io.gramme.client.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * In each state, each of the {@link ReportedRows} fails, warns, or reports what the healed ring
 * shows.
 */
@Tag("long")
class ReportedSuccessTest {

  /** The columns. Each describes the member at which the commands run. */
  private enum State {
    /** Here each command must succeed, so that no row passes by failing always. */
    HEALTHY,
    EMPTY_BUCKET,
    SECOND_RUN,
    /** The same command runs at the two other members at the same time. */
    THREE_AT_ONCE,
    CUT_OFF,
    /** The bucket has r=1 and w=1, so that the member can serve it alone. */
    CUT_OFF_AFTER_MISSED_WRITES_WITH_R_1,
    /** It reaches a quorum again, but not the member with its hints. */
    MISSED_WRITES,
    MISSED_WRITES_WITH_R_1
  }

  /** These remove an index without its name, and so warn in every state. */
  private static final Set<String> ALWAYS_WARNING =
      Set.of("props @ --reset", "props @ gramme_indexes={}", "empty @ --reset-properties --yes");

  private static final int MEMBER = 2;
  private static final List<Row<?>> ROWS = ReportedRows.all();

  @TempDir private Path folder;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<DynamicTest> checks = new ArrayList<>();
  private LocalRing ring;
  private final List<GrammeClient> clients = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    ring = LocalRing.create(folder, 3, 8);
    Duration timeout = Duration.ofSeconds(30);
    for (int member = 0; member <= MEMBER; member++)
      clients.add(
          GrammeClient.connect(
              ClientSettings.of(ring.address(member))
                  .with(Coordination.SERVER_DRIVEN)
                  .with(new Timeouts(timeout, timeout, timeout))));
  }

  @AfterEach
  void stop() throws Exception {
    threads.shutdownNow();
    clients.forEach(GrammeClient::close);
    ring.stop();
  }

  @TestFactory
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  List<DynamicTest> failsWarnsOrReportsTheTruth() throws Exception {
    for (State state : State.values()) create(state);
    write(State.HEALTHY, State.EMPTY_BUCKET, State.SECOND_RUN, State.THREE_AT_ONCE, State.CUT_OFF);
    // The commands share a process with the nodes. All at once can delay the heartbeats so much
    // that the member counts as cut off.
    for (Row<?> row : ROWS) checks.add(run(row, State.HEALTHY, MEMBER));
    for (Row<?> row : ROWS) runAtAllMembers(row);
    run(State.EMPTY_BUCKET, State.SECOND_RUN);

    ring.separate(MEMBER, 0, 1);
    write(
        State.CUT_OFF_AFTER_MISSED_WRITES_WITH_R_1,
        State.MISSED_WRITES,
        State.MISSED_WRITES_WITH_R_1);
    run(State.CUT_OFF, State.CUT_OFF_AFTER_MISSED_WRITES_WITH_R_1);

    ring.separate(MEMBER, 0);
    // The first of these also meets the moment before the properties and users arrive.
    run(State.MISSED_WRITES);
    run(State.MISSED_WRITES_WITH_R_1);

    ring.separate(MEMBER);
    ring.awaitSettled();
    for (String catalog : List.of("/admin/bucket-types", "/admin/users"))
      LocalRing.until(() -> ring.read(catalog).equals(ring.read(MEMBER, catalog)));
    return checks;
  }

  /** What the member has in every state. */
  private void create(State state) throws Exception {
    boolean readsOne =
        state == State.CUT_OFF_AFTER_MISSED_WRITES_WITH_R_1
            || state == State.MISSED_WRITES_WITH_R_1;
    for (Row<?> row : ROWS) {
      cell(row, state)
          .send(
              "PUT",
              "/buckets/@/props",
              "{'props':{'gramme_changes':true" + (readsOne ? ",'r':1,'w':1}}" : "}}"));
      cell(row, state).send("POST", "/admin/users", "{'name':'@'}");
      row.creation().run(cell(row, state));
    }
  }

  /** What the member can miss. */
  private void write(State... states) throws Exception {
    List<ReportedCell> cells = new ArrayList<>();
    for (State state : states)
      for (Row<?> row : ROWS) {
        ReportedCell cell = cell(row, state);
        cells.add(cell);
        cell.send(
            "PUT",
            "/buckets/@/props",
            "{'props':{'gramme_expires_in':9999,'gramme_indexes':{'n_num':'/n'}}}");
        cell.send("POST", "/admin/grants", "{'user':'@','permissions':['get'],'on':'default/@'}");
        row.write().run(cell);
        for (int n = 1; n <= 3 && state != State.EMPTY_BUCKET; n++)
          cell.send("PUT", "/buckets/@/keys/k" + n + "?pw=2", "{'n':" + n + "}");
      }
    for (ReportedCell cell : cells)
      LocalRing.until(() -> cell.read("/buckets/@/indexes/n_num").required("building").isEmpty());
  }

  /** The commands run together, because some wait long before they fail. */
  private void run(State... states) throws Exception {
    List<Callable<DynamicTest>> cells = new ArrayList<>();
    for (State state : states) for (Row<?> row : ROWS) cells.add(() -> run(row, state, MEMBER));
    runTogether(cells);
  }

  private void runAtAllMembers(Row<?> row) throws Exception {
    runTogether(
        IntStream.rangeClosed(0, MEMBER)
            .<Callable<DynamicTest>>mapToObj(member -> () -> run(row, State.THREE_AT_ONCE, member))
            .toList());
  }

  private void runTogether(List<Callable<DynamicTest>> cells) throws Exception {
    for (Future<DynamicTest> check : threads.invokeAll(cells)) checks.add(check.get());
  }

  private DynamicTest run(Row<?> row, State state, int member) throws Exception {
    String name = row.name() + ": " + state;
    if (state == State.SECOND_RUN) attempt(row, state, member);
    ThrowingRunnable check = attempt(row, state, member);
    // The member may still build indexes.
    return DynamicTest.dynamicTest(
        name,
        () ->
            await(name)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(check));
  }

  private ThrowingRunnable attempt(Row<?> row, State state, int member) throws Exception {
    try {
      return row.runIn(cell(row, state, member));
    } catch (ReportedCell.NoSuccessException | GrammeException noPromise) {
      return () ->
          assertThat(state != State.HEALTHY || ALWAYS_WARNING.contains(row.name()))
              .as("%s", noPromise)
              .isTrue();
    }
  }

  private ReportedCell cell(Row<?> row, State state) {
    return cell(row, state, MEMBER);
  }

  private ReportedCell cell(Row<?> row, State state, int member) {
    return new ReportedCell(
        ring,
        clients.get(member),
        folder,
        "row" + ROWS.indexOf(row) + "-state" + state.ordinal(),
        member);
  }
}
