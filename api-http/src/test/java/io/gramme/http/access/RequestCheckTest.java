package io.gramme.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.AuditLog;
import io.gramme.api.access.Credentials;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Network;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.security.Access;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestCheckTest {

  private static final String KEY = "/types/siblings/buckets/carts/keys/k";

  private final List<String> lines = new ArrayList<>();
  private final AuditLog audit = new AuditLog("ann", () -> 0, lines::add);
  private final FixedAccess access = new FixedAccess();
  private final RequestCheck check =
      new RequestCheck(new AccessCheck(access, access::nodes, "ann"::equals, audit));

  @BeforeEach
  void addUser() {
    access.add("shop", GrantScope.parse("siblings/carts").orElseThrow(), Set.of(Permission.GET));
    access.levels(NodeLevel.REQUIRE, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  private Optional<Response> refusal(Request request) {
    return check.check(request).toCompletableFuture().join().refusal();
  }

  private int status(Request request) {
    return refusal(request).map(Response::status).orElse(200);
  }

  private static Request certified(String path, String identity, String... headers) {
    return Senders.request("GET", path, true, identity, headers);
  }

  @Test
  void namesEncodingOfCredentialsThatAreNotUtf8() {
    byte[] latin1 = "shop:süß".getBytes(StandardCharsets.ISO_8859_1);
    String header = "Basic " + Base64.getEncoder().encodeToString(latin1);
    Request request = Senders.request("GET", KEY, "Authorization", header);
    assertThat(new RequestHead(request).credentials()).isEqualTo(new Credentials.NotUtf8());
    assertThat(status(request)).isEqualTo(401);
    assertThat(refusal(request).orElseThrow().header("WWW-Authenticate"))
        .contains("Basic realm=\"Riak\", charset=\"UTF-8\"");
  }

  @Test
  void isOffWithoutLevels() {
    access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.OFF);
    assertThat(check.isOff()).isTrue();
    access.levels(NodeLevel.ACCEPT, ClientLevel.ACCEPT, AccessLevel.OFF);
    assertThat(check.isOff()).isFalse();
    access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.OFF);
    assertThat(check.isOff()).isFalse();
    access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.WATCH);
    assertThat(check.isOff()).isFalse();
  }

  @Test
  void givesRingKeyOfOpenRingOnlyToOperator() {
    access.levels(NodeLevel.ACCEPT, ClientLevel.ACCEPT, AccessLevel.OFF);
    for (String path : List.of("/admin/security/key", "/admin/security/token")) {
      assertThat(status(Senders.request("POST", path, false, ""))).isEqualTo(426);
      assertThat(status(Senders.request("POST", path))).isEqualTo(401);
      assertThat(status(Senders.request("POST", path, Senders.as("shop")))).isEqualTo(403);
      assertThat(status(Senders.request("POST", path, Senders.as("operator")))).isEqualTo(200);
    }
  }

  private void forgetLevels(Access.Status status, NodeLevel nodes) {
    access.levels(nodes, ClientLevel.ACCEPT, AccessLevel.OFF);
    access.status(status);
  }

  @Test
  void servesOnlyHealthChecksPeersAndOperatorUntilLevelsAreKnown() {
    forgetLevels(Access.Status.UNKNOWN, NodeLevel.SPEAK);
    assertThat(check.isOff()).isFalse();
    for (String path : List.of(KEY, "/", "/admin/ring", "/metrics", "/internal/self", "/other"))
      for (String method : List.of("GET", "POST")) {
        assertThat(
                refusal(Senders.request(method, path, false, ""))
                    .orElseThrow()
                    .header("Retry-After"))
            .contains("1");
        assertThat(status(Senders.request(method, path))).isEqualTo(503);
        assertThat(status(Senders.request(method, path, Senders.as("shop")))).isEqualTo(503);
      }
    assertThat(status(Senders.request("GET", "/health/ready", false, ""))).isEqualTo(200);
    assertThat(status(certified("/internal/self", "gramme:node:ann"))).isEqualTo(200);
    assertThat(status(certified("/internal/replica", "gramme:node:new"))).isEqualTo(403);
    assertThat(status(certified("/admin/ring", "gramme:node:ann"))).isEqualTo(200);
    assertThat(status(certified("/admin/ring", "gramme:node:new"))).isEqualTo(503);
    String commit = "/admin/ring/commit";
    assertThat(status(Senders.request("POST", commit, Senders.as("operator")))).isEqualTo(200);
    assertThat(
            status(
                Senders.request("POST", commit, "Authorization", Senders.basic("operator:wrong"))))
        .isEqualTo(503);
    assertThat(status(Senders.request("POST", commit, false, "", Senders.as("operator"))))
        .isEqualTo(503);
  }

  @Test
  void servesPeersWithoutCertificateWhereTheyCanHaveNone() {
    forgetLevels(Access.Status.UNKNOWN, NodeLevel.ACCEPT);
    assertThat(status(Senders.request("GET", "/internal/self", false, ""))).isEqualTo(200);
    assertThat(status(Senders.request("POST", "/internal/ring", false, ""))).isEqualTo(503);
    forgetLevels(Access.Status.UNKNOWN, NodeLevel.OFF);
    assertThat(status(Senders.request("POST", "/internal/ring", false, ""))).isEqualTo(200);
    assertThat(status(Senders.request("GET", "/admin/plan", false, ""))).isEqualTo(503);
    assertThat(status(Senders.request("GET", "/admin/plan", false, "", Senders.as("operator"))))
        .isEqualTo(200);
  }

  /** A member with a lost disk would pass a forged ring on to its peers. */
  @Test
  void acceptsNoChangeFromStrangersAtNodeWithCertificateAndWithoutRing() {
    forgetLevels(Access.Status.NO_RING, NodeLevel.SPEAK);
    for (String path :
        List.of("/internal/ring", "/internal/cut", "/admin/ring/changes", "/admin/transfers/pause"))
      assertThat(status(Senders.request("POST", path))).as(path).isEqualTo(503);
    assertThat(status(Senders.request("POST", "/internal/ring", true, "gramme:node:new")))
        .isEqualTo(200);
    assertThat(status(Senders.request("POST", "/admin/ring/create"))).isEqualTo(503);
    assertThat(status(Senders.request("POST", "/admin/ring/join"))).isEqualTo(503);
    assertThat(status(Senders.request("GET", "/internal/self"))).isEqualTo(200);
  }

  @Test
  void returnsTheTextsAndHeadersOfRiak() {
    Response plain = refusal(Senders.request("GET", KEY, false, "")).orElseThrow();
    assertThat(plain.status()).isEqualTo(426);
    assertThat(plain.body().text())
        .isEqualTo(
            "Security is enabled and Gramme does not accept credentials over HTTP. Try HTTPS"
                + " instead.");
    Response unknown = refusal(Senders.request("GET", KEY)).orElseThrow();
    assertThat(unknown.status()).isEqualTo(401);
    assertThat(unknown.header("WWW-Authenticate")).contains("Basic realm=\"Riak\"");
    Response forbidden = refusal(Senders.request("PUT", KEY, Senders.as("shop"))).orElseThrow();
    assertThat(forbidden.status()).isEqualTo(403);
    assertThat(forbidden.contentType()).isEqualTo("text/plain");
    assertThat(forbidden.body().text())
        .isEqualTo(
            "Permission denied: User 'shop' does not have 'riak_kv.put' on siblings/carts\n");
  }

  @Test
  void returnsTheSame401ForAllCauses() {
    access.add(
        "away", GrantScope.ANY, Set.of(Permission.GET), Network.parse("10.1.0.0/16").orElseThrow());
    Response missing = refusal(Senders.request("GET", KEY)).orElseThrow();
    for (String header :
        List.of(
            Senders.basic("nobody:x"),
            Senders.basic("shop:wrong"),
            Senders.basic("away:" + FixedAccess.secretOf("away")),
            "Basic !"))
      assertThat(refusal(Senders.request("GET", KEY, "Authorization", header)))
          .as(header)
          .contains(missing);
  }

  @Test
  void acceptsTheCertificateOfAUser() {
    assertThat(status(certified(KEY, "gramme:user:shop"))).isEqualTo(200);
    assertThat(status(certified(KEY, "gramme:user:nobody"))).isEqualTo(401);
    assertThat(status(certified(KEY, "gramme:user:operator"))).isEqualTo(401);
  }

  @Test
  void requiresTheSameUserInCertificateAndCredentials() {
    access.add("other", GrantScope.ANY, Set.of(Permission.values()));
    assertThat(status(certified(KEY, "gramme:user:shop", Senders.as("shop")))).isEqualTo(200);
    assertThat(status(certified(KEY, "gramme:user:shop", Senders.as("other")))).isEqualTo(401);
    assertThat(status(certified(KEY, "gramme:user:shop", "Authorization", "Basic !")))
        .isEqualTo(401);
  }

  @Test
  void acceptsOnlyMembersAsOperator() {
    assertThat(status(certified(KEY, "gramme:node:ann"))).isEqualTo(200);
    assertThat(status(certified(KEY, "gramme:node:new"))).isEqualTo(401);
    assertThat(status(certified("/admin/members", "gramme:node:new"))).isEqualTo(401);
    assertThat(status(certified("/internal/replica", "gramme:node:ann"))).isEqualTo(200);
  }

  @Test
  void acceptsNodesWithoutMembershipOnlyBeforeTheyJoin() {
    assertThat(status(certified("/internal/self", "gramme:node:new"))).isEqualTo(200);
    assertThat(status(certified("/internal/ring", "gramme:node:new"))).isEqualTo(200);
    assertThat(status(certified("/internal/replica", "gramme:node:new"))).isEqualTo(403);
  }

  @Test
  void protectsInternalRoutesAtLevelRequireOfTheNodesWithoutUsers() {
    access.levels(NodeLevel.REQUIRE, ClientLevel.ACCEPT, AccessLevel.OFF);
    assertThat(status(Senders.request("GET", "/internal/ring"))).isEqualTo(401);
    assertThat(status(Senders.request("GET", "/internal/self"))).isEqualTo(200);
    assertThat(status(Senders.request("GET", KEY, false, ""))).isEqualTo(200);
    assertThat(status(certified("/internal/ring", "gramme:node:ann"))).isEqualTo(200);
  }

  /** The router joins the segments of such a path, and finds the route. */
  @Test
  void readsEncodedSlashesAsTheRouterDoes() {
    access.add("ops", GrantScope.ANY, Set.of(Permission.OBSERVE));
    assertThat(status(Senders.request("GET", "/admin%2Fusers", Senders.as("ops")))).isEqualTo(403);
    assertThat(status(Senders.request("GET", "/%61dmin/users/", Senders.as("ops")))).isEqualTo(403);
  }

  @Test
  void returns404ForPathsWithoutAnEntry() {
    assertThat(status(Senders.request("GET", "/secret/door"))).isEqualTo(401);
    assertThat(status(Senders.request("GET", "/secret/door", Senders.as("shop")))).isEqualTo(404);
  }

  @Test
  void allowsAndRecordsAtLevelWatchWhatEnforceRejects() {
    access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.WATCH);
    assertThat(status(Senders.request("GET", KEY, false, ""))).isEqualTo(200);
    assertThat(status(Senders.request("PUT", KEY, Senders.as("shop")))).isEqualTo(200);
    assertThat(status(Senders.request("GET", KEY, Senders.as("shop")))).isEqualTo(200);
    audit.write();
    assertThat(lines)
        .hasSize(2)
        .allMatch(line -> line.contains("\"outcome\":\"would refuse\""))
        .anyMatch(line -> line.contains("\"status\":401"))
        .anyMatch(line -> line.contains("\"user\":\"shop\"") && line.contains("\"status\":403"));
    assertThat(audit.refusalsInLastHour()).isEqualTo(2);
  }
}
