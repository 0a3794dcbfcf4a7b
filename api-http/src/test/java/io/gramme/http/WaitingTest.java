package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.waiting.WaitingRequests;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.http.access.Senders;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Cursor;
import io.gramme.service.feed.Digest;
import io.gramme.service.feed.Feeds;
import io.gramme.service.feed.Feeds.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The ends of a waiting request. A connection gives up long before the minute of the request. */
class WaitingTest {

  private static final String WATCH = "GET /buckets/b/keys/none?wait=60000 HTTP/1.1";
  private static final String PAGE = "GET /buckets/b/changes?cursor=C&wait=60000 HTTP/1.1";
  private static final String AS_SHOP = "\n" + String.join(": ", Senders.as("shop"));

  @AutoClose
  private static final RunningServer SERVER =
      RunningServer.with("gramme.http.plain-from = [\"127.0.0.0/8\"]");

  private final List<RawConnection> connections = new ArrayList<>();

  @AfterEach
  void reset() {
    connections.forEach(RawConnection::close);
    awaitWaiting(SERVER, 0);
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.OFF);
  }

  @Test
  void endsWhenClientClosesConnection() {
    waiting(SERVER, WATCH).close();
    awaitWaiting(SERVER, 0);
    await().until(() -> SERVER.shared.inFlight().count() == 0);
  }

  /** A request that the server gives up after {@code shutdown-timeout} has another text. */
  @Test
  void doesNotDelayStop() {
    try (RunningServer stopping = RunningServer.start()) {
      RawConnection connection = waiting(stopping, WATCH);
      stopping.system.terminate();
      RawResponse response = connection.read(false);
      connection.close();
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.body()).startsWith("not ready: this node stops");
      assertThat(response.header("Retry-After")).isEqualTo("1");
    }
  }

  @Test
  void returnsForbiddenAfterGrantIsRevoked() {
    enforce(Permission.GET);
    RawConnection connection = waiting(SERVER, WATCH + AS_SHOP);
    enforce(Permission.PUT);
    assertThat(connection.read(false).status()).isEqualTo(403);
  }

  @Test
  void returnsUnauthorizedAfterUserIsRemoved() {
    enforce(Permission.GET);
    RawConnection connection = waiting(SERVER, WATCH + AS_SHOP);
    SERVER.access.remove("shop");
    assertThat(connection.read(false).status()).isEqualTo(401);
  }

  @Test
  void returnsUnauthorizedWhenEnforcementBeginsLater() {
    RawConnection connection = waiting(SERVER, WATCH);
    enforce(Permission.GET);
    assertThat(connection.read(false).status()).isEqualTo(401);
  }

  @Test
  void auditsOneEntryWithoutEnforcement() {
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.WATCH);
    long before = SERVER.shared.audit().refusalsInLastHour();
    assertThat(SERVER.send("GET /buckets/b/keys/none?wait=150 HTTP/1.1").status()).isEqualTo(404);
    assertThat(SERVER.shared.audit().refusalsInLastHour()).isEqualTo(before + 1);
  }

  @Test
  void returnsRefusalOfLaterRead() {
    RawConnection connection = waiting(SERVER, WATCH.replace("none", "failing"));
    SERVER.store.refuse(Key.of("b", "failing"), new Refusal.TimedOut());
    assertThat(connection.read(false).status()).isEqualTo(503);
  }

  @Test
  void continuesWhenLaterReadFindsNodeOverloaded() {
    Key key = Key.of("b", "crowded");
    RawConnection connection = waiting(SERVER, WATCH.replace("none", "crowded"));
    CompletableFuture<ReadOutcome> overloaded = SERVER.store.delayReads(key);
    await().until(() -> overloaded.getNumberOfDependents() > 0);
    SERVER.store.release(key);
    SERVER.send("PUT /buckets/b/keys/crowded HTTP/1.1\nContent-Type: text/plain\n\nmilk");
    overloaded.complete(new ReadOutcome.Refused(new Refusal.Overloaded("memory")));
    assertThat(connection.read(false).body()).isEqualTo("milk");
  }

  @Test
  void rejectsOnlyRequestsThatWouldWaitAboveLimit() {
    SERVER.send("PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain\n\nmilk");
    for (int i = 0; i < WaitingRequests.LIMIT; i++) begin(SERVER, WATCH);
    awaitWaiting(SERVER, WaitingRequests.LIMIT);
    RawResponse rejected = SERVER.send(WATCH);
    assertThat(rejected.status()).isEqualTo(503);
    assertThat(rejected.header("Retry-After")).isEqualTo("1");
    assertThat(SERVER.send(WATCH.replace("none", "k")).body()).isEqualTo("milk");
  }

  @Test
  void rejectsInvalidTime() {
    for (String time : List.of("60001", "-1", "", "1s", "99999999999999999999"))
      assertThat(SERVER.send(WATCH.replace("60000", time)).body())
          .isEqualTo("wait query parameter must be an integer from 0 to 60000\n");
    assertThat(SERVER.send(WATCH.replace("60000", "0")).status()).isEqualTo(404);
    assertThat(SERVER.send(WATCH.replace("none", "k".repeat(5_000))).status()).isEqualTo(400);
  }

  @Test
  void continuesWaitingPageFromCursorOfEmptyOne() {
    List<String> cursors = new CopyOnWriteArrayList<>();
    List<Change> reaped = List.of(new Change(Blob.utf8("a/b"), Optional.empty()));
    SERVER.feeds =
        request -> {
          cursors.add(request.cursor().orElseThrow());
          return page(cursors.size() < 3 ? List.of() : reaped, cursors.size());
        };
    assertThat(SERVER.send(PAGE.replace("?", "?encoded=true&")).body())
        .isEqualTo(
            "{\"changes\":[{\"key\":\"a%2Fb\",\"deleted\":true,\"siblings\":[]}],\"cursor\":\""
                + cursor(3).text()
                + "\",\"complete\":false}");
    assertThat(cursors).containsExactly("C", cursor(1).text(), cursor(2).text());
  }

  @Test
  void endsWaitingPageWhenEitherPermissionIsRevoked() {
    SERVER.feeds = request -> page(List.of(), 1);
    for (Permission left : List.of(Permission.GET, Permission.LIST_KEYS)) {
      enforce(Permission.GET, Permission.LIST_KEYS);
      RawConnection connection = waiting(SERVER, PAGE + AS_SHOP);
      enforce(left);
      assertThat(connection.read(false).status()).isEqualTo(403);
    }
  }

  @Test
  void endsWaitingPageWithStatusOfEachFailure() {
    Map<Feeds.Outcome, Integer> statuses =
        Map.of(
            new Feeds.InvalidCursor("damaged"), 400,
            new Feeds.NoFeed(), 409,
            new Feeds.Gone(Feeds.Gone.Cause.TRIMMED, "too old"), 410,
            new Feeds.Refused(new Refusal.TimedOut()), 503,
            new Feeds.Unreadable(Blob.utf8("k"), new Refusal.WrongDataType()), 503);
    statuses.forEach((outcome, status) -> {
      SERVER.feeds = request -> page(List.of(), 1);
      RawConnection connection = waiting(SERVER, PAGE);
      SERVER.feeds = request -> CompletableFuture.completedStage(outcome);
      assertThat(connection.read(false).status()).as("%s", outcome).isEqualTo(status);
    });
  }

  @Test
  void rejectsInvalidRequestsForPage() {
    SERVER.feeds = request -> page(List.of(), 1);
    for (String parameter : List.of("max=0", "max=1001", "max=x", "wait=60001", "timeout=x"))
      assertThat(SERVER.send(PAGE.replace("?", "?" + parameter + "&")).status()).isEqualTo(400);
    assertThat(SERVER.send(PAGE.replace("GET", "DELETE")).status()).isEqualTo(405);
    assertThat(SERVER.send(PAGE.replace("changes", "changes/k")).status()).isEqualTo(404);
  }

  private static CompletionStage<Feeds.Outcome> page(List<Change> changes, int number) {
    return CompletableFuture.completedStage(new Feeds.Page(changes, cursor(number), false));
  }

  private static Cursor cursor(int number) {
    Digest any = new Digest(1);
    return new Cursor(any, any, 1, 1, number, 1, new TreeMap<>(), new TreeSet<>());
  }

  private static void enforce(Permission... ofShop) {
    SERVER.access.add("shop", GrantScope.ANY, Set.of(ofShop));
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  private RawConnection waiting(RunningServer server, String request) {
    RawConnection connection = begin(server, request);
    awaitWaiting(server, 1);
    return connection;
  }

  private RawConnection begin(RunningServer server, String request) {
    RawConnection connection = server.connect();
    connections.add(connection);
    connection.begin(request);
    return connection;
  }

  private static void awaitWaiting(RunningServer server, int count) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(40))
        .until(() -> server.shared.waiting().count() == count);
  }
}
