package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.AuditLog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.http.access.FixedAccess;
import io.gramme.http.access.RequestCheck;
import io.gramme.http.access.Senders;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Walks over all routes and methods. The table of this test is that of the manual, written by hand:
 * a new route without an entry fails.
 */
class PermissionsOfRoutesTest {

  private static final List<String> METHODS =
      List.of("GET", "HEAD", "OPTIONS", "PUT", "POST", "DELETE", "PATCH");

  /** Needs no user. */
  private static final String OPEN = "open";

  /** Needs a user without permissions. */
  private static final String USER = "user";

  /** Needs the certificate of a node. */
  private static final String NODE = "node";

  /** Needs the operator. */
  private static final String OPERATOR = "operator";

  /** Permissions to read, to change, to POST and to DELETE. A missing text is that before it. */
  private static final Map<String, String> SYSTEM =
      Map.ofEntries(
          Map.entry("/", USER),
          Map.entry("/openapi.json", USER),
          Map.entry("/ping", OPEN),
          Map.entry("/health/live", OPEN),
          Map.entry("/health/ready", OPEN),
          Map.entry("/health/settled", OPEN),
          Map.entry("/health/may-stop", OPEN),
          Map.entry("/stats", USER),
          Map.entry("/metrics", "observe"),
          Map.entry("/ui", USER),
          Map.entry("/ui/page.js", USER),
          Map.entry("/admin/members", "observe operate"),
          Map.entry("/admin/hints", "observe operate"),
          Map.entry("/admin/anti-entropy", "observe operate"),
          Map.entry("/admin/slow", "observe operate"),
          Map.entry("/admin/consistency", "observe operate"),
          Map.entry("/admin/overview", "observe operate"),
          Map.entry("/admin/bucket-types", "observe operate"),
          Map.entry("/admin/backups", "observe operate"),
          Map.entry("/admin/backups/prune", "observe operate"),
          Map.entry("/admin/restore/properties", "operate"),
          Map.entry("/admin/restore/keys", "operate"),
          Map.entry("/admin/restore/mark", "operate"),
          Map.entry("/admin/plan", "observe operate"),
          Map.entry("/admin/ring", "user operate"),
          Map.entry("/admin/ring/create", "observe operate"),
          Map.entry("/admin/ring/join", "observe operate"),
          Map.entry("/admin/ring/changes", "observe operate"),
          Map.entry("/admin/ring/commit", "observe operate"),
          Map.entry("/admin/transfers", "observe operate"),
          Map.entry("/admin/reload", "observe operate"),
          Map.entry("/admin/connect-back", "observe operate"),
          Map.entry("/admin/transfers/pause", "observe operate"),
          Map.entry("/admin/transfers/resume", "observe operate"),
          Map.entry("/admin/security", "secure"),
          Map.entry("/admin/security/ca", "user secure"),
          Map.entry("/admin/security/key", "secure operator"),
          Map.entry("/admin/security/token", "secure operator"),
          Map.entry("/admin/security/join", "secure operator"),
          Map.entry("/admin/security/rotate", "secure operator"),
          Map.entry("/admin/security/enrolled", "operator secure"),
          Map.entry("/internal/ring-keys", "node operator"),
          Map.entry("/internal/enrol", "node open"),
          Map.entry("/admin/users", "secure"),
          Map.entry("/admin/users/remove", "secure"),
          Map.entry("/admin/users/secrets", "secure"),
          Map.entry("/admin/users/secrets/remove", "secure"),
          Map.entry("/admin/grants", "secure"),
          Map.entry("/admin/grants/revoke", "secure"),
          Map.entry("/internal/self", "observe node"),
          Map.entry("/internal/records", "node operate"),
          Map.entry("/internal/ring", NODE),
          Map.entry("/internal/overview", NODE),
          Map.entry("/internal/cut", NODE),
          Map.entry("/internal/replica", NODE));

  private static final String KEY = "get put put delete";

  private static final Map<String, String> DATA =
      Map.ofEntries(
          Map.entry("/types/default/buckets/b/keys/k", KEY),
          Map.entry("/buckets/b/keys/k", KEY),
          Map.entry("/riak/b/k", KEY),
          Map.entry("/buckets/b/counters/k", KEY),
          Map.entry("/buckets/b/counters/k?returnvalue=true", "get put,get put,get delete"),
          Map.entry("/types/default/buckets/b/datatypes/k", KEY),
          Map.entry("/types/default/buckets/b/keys", "list_keys put"),
          Map.entry("/buckets/b/changes", "list_keys,get"),
          Map.entry("/types/default/buckets/b/changes", "list_keys,get"),
          Map.entry("/buckets/b/index/$bucket/_", "index"),
          Map.entry("/types/default/buckets/b/index/age_int/1/9", "index"),
          Map.entry("/buckets/b/index/$bucket/_?values=TRUE", "index,get"),
          Map.entry("/buckets/b/indexes", "get_bucket set_bucket"),
          Map.entry("/buckets/b/records", "get"),
          Map.entry("/buckets/b/ranges", "index,get index,get,delete"),
          Map.entry("/buckets/b/keys", "list_keys put"),
          Map.entry("/types/default/buckets/b/datatypes", "list_keys put"),
          Map.entry("/riak/b?props=false", "list_keys set_bucket put set_bucket"),
          Map.entry("/riak/b", "list_keys,get_bucket set_bucket put set_bucket"),
          Map.entry("/buckets/b/keys/k?returnbody=true", "get put,get put,get delete"),
          Map.entry(
              "/types/default/buckets/b/datatypes/k?returnbody=true", "get put,get put,get delete"),
          Map.entry("/types/default/buckets/b/props", "get_bucket set_bucket"),
          Map.entry("/buckets/b/props", "get_bucket set_bucket"));

  private static final Map<String, String> TYPES =
      Map.of(
          "/types/default", "get_bucket_type set_bucket_type",
          "/types/default/props", "get_bucket_type set_bucket_type",
          "/types/default/buckets", "list_buckets",
          "/buckets", "list_buckets",
          "/riak", "list_buckets");

  private static final GrantScope BUCKET = GrantScope.parse("default/b").orElseThrow();
  private static final GrantScope TYPE = GrantScope.ofType("default");

  private final FixedAccess access = new FixedAccess();
  private final RequestCheck check =
      new RequestCheck(
          new AccessCheck(access, access::nodes, "ann"::equals, new AuditLog("ann", () -> 0)));

  @BeforeEach
  void enforce() {
    access.levels(NodeLevel.REQUIRE, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  private int status(Request request) {
    return check
        .check(request)
        .toCompletableFuture()
        .join()
        .refusal()
        .map(Response::status)
        .orElse(200);
  }

  private int status(String method, String path, String user) {
    return status(Senders.request(method, path, Senders.as(user)));
  }

  private static String needed(String row, String method) {
    String[] cells = row.split(" ");
    int column =
        switch (method) {
          case "GET", "HEAD", "OPTIONS" -> 0;
          case "POST" -> 2;
          case "DELETE" -> 3;
          default -> 1;
        };
    return cells[Math.min(column, cells.length - 1)];
  }

  private static Set<Permission> permissions(String names) {
    return Arrays.stream(names.split(","))
        .flatMap(name -> Permission.parse(name).stream())
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Permission.class)));
  }

  /** One method of one path. */
  private record Case(String method, String path, String needed, GrantScope on) {

    @Override
    public String toString() {
      return method + " " + path + " needs " + needed;
    }
  }

  private static Stream<Case> cases(Map<String, String> table, GrantScope on) {
    return new TreeMap<>(table)
        .entrySet().stream()
            .flatMap(row ->
                METHODS.stream()
                    .map(method ->
                        new Case(method, row.getKey(), needed(row.getValue(), method), on)));
  }

  private static void forEach(Consumer<Case> test) {
    cases(SYSTEM, GrantScope.ANY).forEach(test);
    cases(Map.of("/types", "get_bucket_type set_bucket_type"), GrantScope.ANY).forEach(test);
    cases(DATA, BUCKET).forEach(test);
    cases(Map.of("/buckets/b/batch", USER, "/buckets/b/permissions", USER), BUCKET).forEach(test);
    cases(TYPES, TYPE).forEach(test);
  }

  @Test
  void hasAnEntryForEveryRoute() {
    SortedSet<String> routes;
    try (RunningServer server = RunningServer.start()) {
      routes = server.paths();
    }
    routes.addAll(List.of("/", "/ui/page.js"));
    assertThat(new TreeSet<>(SYSTEM.keySet())).isEqualTo(routes);
  }

  @Test
  void incrementNeedsGetBecauseItReturnsTheNumber() {
    access.add("writer", BUCKET, EnumSet.of(Permission.PUT));
    access.add("both", BUCKET, EnumSet.of(Permission.PUT, Permission.GET));
    assertThat(statusOfPatch("writer", "application/merge-patch+json")).isEqualTo(200);
    assertThat(statusOfPatch("writer", "Application/vnd.gramme.increment; v=1")).isEqualTo(403);
    assertThat(statusOfPatch("both", "application/vnd.gramme.increment")).isEqualTo(200);
  }

  private int statusOfPatch(String user, String contentType) {
    Request plain = Senders.request("PATCH", "/buckets/b/keys/k", Senders.as(user));
    List<Header> headers = new ArrayList<>(plain.headers());
    headers.add(new Header("Content-Type", contentType));
    return status(new Request("PATCH", plain.target(), headers, plain.body(), plain.client()));
  }

  @Test
  void returns426OverHttpExceptForHealthChecks() {
    forEach(each ->
        assertThat(status(Senders.request(each.method(), each.path(), false, "", Senders.as("x"))))
            .as(each.toString())
            .isEqualTo(each.needed().equals(OPEN) ? 200 : 426));
  }

  @Test
  void returns401WithoutCredentials() {
    forEach(each ->
        assertThat(status(Senders.request(each.method(), each.path())))
            .as(each.toString())
            .isEqualTo(each.needed().equals(OPEN) ? 200 : 401));
  }

  @Test
  void returns403WithAllPermissionsExceptTheNeededOne() {
    forEach(each -> {
      for (Permission needed : permissions(each.needed())) {
        access.add("most", GrantScope.ANY, EnumSet.complementOf(EnumSet.of(needed)));
        assertThat(status(each.method(), each.path(), "most")).as(each.toString()).isEqualTo(403);
      }
    });
  }

  @Test
  void returns403ForPermissionsOnAnotherBucket() {
    access.add("other", GrantScope.parse("default/b2").orElseThrow(), Set.of(Permission.values()));
    Stream.concat(cases(DATA, BUCKET), cases(TYPES, TYPE))
        .forEach(each ->
            assertThat(status(each.method(), each.path(), "other"))
                .as(each.toString())
                .isEqualTo(403));
  }

  @Test
  void allowsTheRequestWithTheNeededPermissionOnly() {
    forEach(each -> {
      Set<Permission> needed = permissions(each.needed());
      access.add("least", each.on(), needed);
      boolean isForNodes = List.of(NODE, OPERATOR).contains(each.needed());
      if (isForNodes) access.add("least", GrantScope.ANY, Set.of(Permission.values()));
      assertThat(status(each.method(), each.path(), "least"))
          .as(each.toString())
          .isEqualTo(isForNodes ? 403 : 200);
      if (each.path().startsWith("/internal/") || isForNodes)
        assertThat(status(Senders.request(each.method(), each.path(), true, "gramme:node:ann")))
            .as(each.toString())
            .isEqualTo(200);
    });
  }
}
