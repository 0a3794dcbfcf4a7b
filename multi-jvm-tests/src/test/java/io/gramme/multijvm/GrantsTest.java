package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.Bucket;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.Credentials;
import io.gramme.client.GrammeClient;
import io.gramme.client.MissingPermissionException;
import io.gramme.client.Options;
import io.gramme.client.Query;
import io.gramme.client.Tls;
import io.gramme.multijvm.Network.Delivery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Users and their grants are enforced under load, and apply at all nodes at once. */
@Tag("security")
class GrantsTest {

  private static final int SOME = 40;
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final String PAGE = "/buckets/pages/keys/k";
  private static final IssuedCertificates CERTIFICATES = certificates();
  private static final SSLContext TRUSTED = CERTIFICATES.trusted();

  /** Plain requests of {@link Jvms} count as those of a proxy that encrypts. */
  @RegisterExtension
  static final Jvms JVMS =
      Jvms.three("grants", "gramme.http.plain-from = [\"127.0.0.0/8\"]")
          .withCertificates(CERTIFICATES);

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "grants-ca").toAbsolutePath());
    for (int i = 1; i <= 3; i++) issued.of("n" + i);
    return issued;
  }

  private static ClientSettings settings(RingUser user) {
    return ClientSettings.of(
            JVMS.all().stream()
                .map(node -> "https://" + node.client().address())
                .toArray(String[]::new))
        .with(Tls.trusting(CERTIFICATES.folder().resolve("ca.pem")))
        .with(Credentials.of(user.name(), user.secret()));
  }

  /**
   * The browser asks for the name and the secret of a user, and sends them from then on. A test
   * cannot answer its question in another way.
   */
  private static void signIn(Browser browser, RingUser user, String page) {
    browser.open("http://" + user.name() + ":" + user.secret() + "@" + page);
    browser.open("http://" + page);
  }

  private static void assertBatchesFollowGrants(StoreClient writer) {
    String path = "/buckets/menus/batch";
    assertThat(
            writer
                .post(
                    path,
                    "{\"write\":[{\"key\":\"tea\",\"value\":1},{\"key\":\"lunch\",\"delete\":true}]}")
                .body())
        .containsSubsequence("tea", "204", "lunch", "403");
    assertThat(writer.post(path, "{\"get\":[\"lunch\"]}").body())
        .contains("403")
        .doesNotContain("lentil");
    assertThat(writer.send(writer.request("/buckets/menus/index/$bucket/_?values=true")).status())
        .isEqualTo(403);
  }

  private static void assertRecordsFollowGrants(RingUser owner, RingUser guest) {
    try (GrammeClient ofOwner = GrammeClient.connect(settings(owner));
        GrammeClient ofGuest = GrammeClient.connect(settings(guest))) {
      Bucket<String> owned =
          ofOwner
              .bucket("dishes", Codec.text())
              .with(Options.DEFAULTS.pw(2).repeatingBlindWrites());
      Bucket<String> visited = ofGuest.bucket("dishes", Codec.text());
      owned.putAll(Map.of("tea", "{\"n\":1}", "jam", "{\"n\":2}"));
      assertThatThrownBy(() -> visited.declareIndex("n_int", "/n", Duration.ZERO))
          .isInstanceOf(MissingPermissionException.class);
      assertThatThrownBy(() -> visited.deleteMatching(Query.allKeys()))
          .isInstanceOf(MissingPermissionException.class);

      assertThat(owned.declareIndex("n_int", "/n", Duration.ofMinutes(2))).isTrue();
      assertThat(owned.deleteMatching(Query.exact("n_int", 1))).isOne();
      assertThat(owned.count(Query.allKeys())).isOne();
    }
  }

  private static void assertPageListsGrantsAndSignsOut(Browser browser, RingUser operator) {
    NodeProcess node = JVMS.node(3);
    String page = node.client().address() + "/ui";
    List<String> scopes = List.of("default/menus", "default/%3Cb%3E", "default/logs*");
    signIn(browser, operator.add(node, "cook", "\"get\",\"list_keys\"", scopes), page);
    browser.follow("Browse the data");
    browser.awaitText("default/<b>", "buckets of default that begin with “logs”");
    assertThat(browser.texts(".user")).containsExactly("cook Sign out");
    browser.savePictures("grants");
    browser.follow("default/menus");
    browser.follow("lunch");
    browser.awaitText("lentil soup");
    String lunch = browser.address();

    browser.click("Sign out");
    browser.awaitText("You are signed out.");
    browser.open(lunch);
    assertThat(browser.count("script[src*=page]")).as("the node serves no page").isZero();
  }

  /** Each user opens another node, because the browser keeps one user for each. */
  private static void assertPageFollowsGrants(RingUser operator, RingUser lister) {
    String first = JVMS.node(1).client().address() + "/ui";
    try (Browser browser = Browser.start()) {
      browser.open("http://" + first);
      assertThat(browser.text()).doesNotContain("members");
      signIn(browser, operator, first);
      browser.awaitText("All 3 members are up.");
      browser.open("http://" + first + "#/types/default/buckets/menus/keys/lunch");
      browser.awaitText("You need the permission “get” to read this key.");
      browser.open("http://" + first + "#/types/default/buckets/menus/changes");
      browser.awaitText("You need the permissions “list_keys” and “get”", "Ask an operator");

      signIn(browser, lister, JVMS.node(2).client().address() + "/ui");
      browser.awaitText("You need the permission “observe” to see the cluster.");
      browser.follow("Browse the data");
      browser.awaitText("Your grants", "all buckets\nget, list_keys");
      browser.type("Bucket", "menus", Keys.ENTER);
      browser.awaitText("“index” to see the keys in order", "“get_bucket” to see the properties");
      browser.follow("lunch");
      browser.awaitText("lentil soup", "“put” to write to this bucket", "“delete” to delete keys");
      assertThat(browser.element("[name=Edit]").isEnabled()).isFalse();
      browser.back();
      browser.follow("Index query");
      browser.awaitText("You need the permission “index” to query this bucket.");

      assertPageListsGrantsAndSignsOut(browser, operator);
    }
  }

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void enforcesGrantsWithoutAFailedRequest() {
    RingUser operator = RingUser.unknown(TRUSTED).add(JVMS.node(1), "ops", RingUser.OPERATOR);
    RingUser shop = operator.add(JVMS.node(1), "shop", "\"get\",\"put\",\"delete\"");
    RingUser guest = operator.add(JVMS.node(1), "guest", "\"get\"");
    RingUser lister = operator.add(JVMS.node(1), "lister", "\"get\",\"list_keys\"");
    ObjectPath lunch = ObjectPath.plain("menus", "lunch").with("w", "all");
    assertThat(shop.at(JVMS.node(1)).put(lunch, "lentil soup").isAcknowledged()).isTrue();
    try (ClientProgram program = ClientProgram.begin("granted", settings(shop))) {
      program.awaitMore(SOME);
      operator.change(JVMS.node(2), "{\"clients\":\"require\"}");
      operator.change(JVMS.node(2), "{\"access\":\"watch\"}");
      program.awaitMore(SOME);
      // Helpers of this test have sent requests without a user.
      operator.change(JVMS.node(2), "{\"access\":\"enforce\",\"force\":true}");
      program.awaitMore(SOME);

      for (NodeProcess node : JVMS.all()) {
        assertThat(node.client().get(ObjectPath.plain("pages", "k")).status()).isEqualTo(401);
        assertThat(guest.get(node, PAGE).status()).as("%s", node).isEqualTo(404);
        assertThat(guest.get(node, "/admin/members").status()).as("%s", node).isEqualTo(403);
        InvalidRequest.all().forEach(each -> each.check(shop.at(node)));
      }
      assertPageFollowsGrants(operator, lister);
      assertBatchesFollowGrants(
          operator.add(JVMS.node(1), "writer", "\"put\",\"index\"").at(JVMS.node(1)));
      assertRecordsFollowGrants(
          operator.add(
              JVMS.node(1),
              "owner",
              "\"get\",\"put\",\"delete\",\"index\",\"get_bucket\",\"set_bucket\""),
          guest);
      operator.remove(JVMS.node(3), "guest");
      for (NodeProcess node : JVMS.all())
        assertThat(guest.get(node, PAGE).status()).as("%s", node).isEqualTo(401);

      operator.change(JVMS.node(2), "{\"access\":\"off\"}");
      operator.change(JVMS.node(2), "{\"clients\":\"accept\"}");
      program.awaitMore(SOME);
      program.closeAndCheck(JVMS.all());
    }
  }

  @Test
  void refusesRemovedUserSoonAfterPartition() {
    NodeProcess first = JVMS.node(1);
    NodeProcess third = JVMS.node(3);
    RingUser operator = RingUser.unknown(TRUSTED).add(JVMS.node(1), "admin", RingUser.OPERATOR);
    RingUser visitor = operator.add(JVMS.node(1), "visitor", "\"get\"");
    operator.change(JVMS.node(2), "{\"clients\":\"require\"}");
    operator.change(JVMS.node(2), "{\"access\":\"watch\"}");
    operator.change(JVMS.node(2), "{\"access\":\"enforce\",\"force\":true}");
    StoreClient here = operator.at(first);
    StoreClient there = operator.at(third);
    StoreClient visit = visitor.at(third);
    JVMS.network().split(Delivery.LATE, Set.of(1, 2), Set.of(3));
    Waiting.that("both sides detect the partition")
        .until(() -> reachable(here) == 2 && reachable(there) == 1);

    operator.remove(first, "visitor");
    assertThat(status(visit)).as("the removal cannot reach this node").isEqualTo(200);

    JVMS.network().heal();
    Waiting.that("the nodes reach each other")
        .until(() -> reachable(there) > 1 || reachable(here) > 2);
    long reconnected = System.nanoTime();
    Waiting.that("the removed user is refused").until(() -> status(visit) == 401);
    assertThat(Duration.ofNanos(System.nanoTime() - reconnected)).isLessThan(SOON);

    operator.change(JVMS.node(2), "{\"access\":\"off\"}");
    operator.change(JVMS.node(2), "{\"clients\":\"accept\"}");
  }

  /** The number of nodes that a node reaches, with itself. */
  private static long reachable(StoreClient node) {
    return node.list("/admin/members").stream()
        .filter(member -> Boolean.TRUE.equals(member.get("reachable")))
        .count();
  }

  /** The status of a request that each user may send, and that needs no other node. */
  private static int status(StoreClient user) {
    return user.send(user.request("/admin/ring").GET()).status();
  }
}
