package io.gramme.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.LocalRing;
import io.gramme.client.Backoff;
import io.gramme.client.ClientSettings;
import io.gramme.client.Coordination;
import io.gramme.client.GrammeClient;
import io.gramme.client.GrammeException;
import io.gramme.client.Hedging;
import io.gramme.client.UnavailableException;
import io.gramme.recipes.Accounts.Profile;
import io.gramme.recipes.DyingNodes.Moment;
import io.gramme.recipes.Sessions.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each recipe runs once for each of its requests, whose node dies before or after the effect. */
@Tag("ports")
class RecipesTest {

  @TempDir static Path directory;
  private static LocalRing ring;

  /** One run of a recipe, with a name that no other run has. */
  private interface Run {
    void with(GrammeClient client, String name) throws Exception;
  }

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(directory.resolve("ring"), 3, 8, 3);
    ring.createType("shop", "'gramme_consistent':true");
    ring.createType("cart-maps", "'datatype':'map','gramme_expires_in':2592000");
    for (int key = 0; key < 64; key++) {
      var put = LocalRing.put("/types/shop/buckets/enrolled/keys/" + key, "v");
      String node = ring.address(key % 3);
      LocalRing.until(() -> LocalRing.CLIENT.exchange(node, put).isDone());
    }
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void sessionLastsFromLoginToLogout() throws Exception {
    atEachDeath((client, name) -> {
      Sessions sessions = new Sessions(client);
      String id = sessions.logIn(name);
      assertThat(sessions.view(id)).contains(new Session(name, "en"));
      try {
        assertThat(sessions.setLanguage(id, "de")).isTrue();
        assertThat(sessions.view(id)).contains(new Session(name, "de"));
      } catch (UnavailableException e) {
        assertThat(e.mayHaveSucceeded()).isTrue();
        assertThat(sessions.view(id)).map(Session::user).contains(name);
      }
      assertThat(secondsLeft("shop/buckets/sessions/keys/" + id)).isBetween(1_620L, 1_800L);
      sessions.logOut(id);
      assertThat(sessions.view(id)).isEmpty();
      assertThat(ring.get("/types/shop/buckets/sessions/keys/" + id).isNotFound()).isTrue();
    });
  }

  @Test
  void cartHasTheLastQuantitiesAndExpires() throws Exception {
    atEachDeath((client, name) -> {
      Cart cart = new Cart(client, name);
      cart.setQuantity("tea", 5);
      cart.setQuantity("jam", 1);
      cart.setQuantity("tea", 2);
      cart.remove("jam");
      cart.remove("salt");
      assertThat(cart.quantities()).isEqualTo(Map.of("tea", 2));
      assertThat(secondsLeft("cart-maps/buckets/carts/datatypes/" + name))
          .isBetween(2_591_000L, 2_592_000L);
    });
  }

  @Test
  void rateLimitLosesAtMostOneRequestAndAllowsNoneTooMany() throws Exception {
    atEachDeath((client, name) -> {
      RateLimit limit = new RateLimit(client, 3);
      assertThat(Stream.generate(() -> limit.allows(name)).limit(4).toList())
          .startsWith(true, true)
          .endsWith(false);
      assertThat(secondsLeft("shop/buckets/requests/keys/" + name)).isBetween(1L, 60L);
    });
  }

  @Test
  void addressBelongsToItsFirstAccount() throws Exception {
    atEachDeath((client, name) -> {
      Accounts accounts = new Accounts(client);
      Profile ann = new Profile(name + "@example.org", "Ann");
      assertThat(accounts.register(ann)).isPresent();
      assertThat(accounts.register(new Profile(name + "@Example.org", "Bob"))).isEmpty();
      assertThat(accounts.find(ann.email())).contains(ann);
    });
  }

  /** A program whose only node dies sends nothing further, like one that crashes. */
  @Test
  void crashOfProgramNeverBlocksAnAddress() throws Exception {
    for (int request = 1; request <= 2; request++) {
      for (Moment moment : Moment.values()) {
        Profile ann = new Profile(UUID.randomUUID() + "@example.org", "Ann");
        try (DyingNodes nodes = new DyingNodes(ring, request, moment);
            GrammeClient crashing = connect(nodes.addresses()[0]);
            GrammeClient later = connect(nodes.addresses()[1])) {
          assertThatThrownBy(() -> new Accounts(crashing).register(ann))
              .isInstanceOf(GrammeException.class);
          Accounts accounts = new Accounts(later);
          boolean wasComplete = request == 2 && moment == Moment.AFTER_EFFECT;
          assertThat(accounts.register(ann).isEmpty()).isEqualTo(wasComplete);
          assertThat(accounts.find(ann.email())).contains(ann);
        }
      }
    }
  }

  @Test
  void pythonRepeatsRenewalButNoIncrement() throws Exception {
    for (int request = 1; request <= 2; request++) {
      String id = "python-" + request;
      ring.send(LocalRing.put("/types/shop/buckets/sessions/keys/" + id, "ann"));
      try (DyingNodes nodes = new DyingNodes(ring, request, Moment.AFTER_EFFECT)) {
        assertThat(Language.PYTHON.run(Language.nodes(nodes.addresses()), "view", id))
            .contains("200 ann\n", request == 1 ? "200 1" : "OutcomeUnknown: 503 not repeated");
      }
      assertThat(ring.get("/types/shop/buckets/requests/keys/" + id).text()).isEqualTo("1");
    }
  }

  /** The last run has fewer requests than the number of the fatal one. */
  private static void atEachDeath(Run run) throws Exception {
    for (Moment moment : Moment.values()) {
      boolean hasDeath = true;
      for (int request = 1; hasDeath; request++) {
        try (DyingNodes nodes = new DyingNodes(ring, request, moment);
            GrammeClient client = connect(nodes.addresses())) {
          run.with(client, UUID.randomUUID().toString());
          hasDeath = nodes.hasDeath();
          assertThat(hasDeath || request > 1).as("the recipe sends requests").isTrue();
        } catch (AssertionError | GrammeException e) {
          throw new AssertionError("the node of request " + request + " died " + moment, e);
        }
      }
    }
  }

  private static GrammeClient connect(String... addresses) {
    return GrammeClient.connect(
        ClientSettings.of(addresses)
            .with(Coordination.SERVER_DRIVEN)
            .with(Hedging.OFF)
            .with(new Backoff(Duration.ofMillis(5), Duration.ofMillis(50), 6)));
  }

  private static long secondsLeft(String path) throws Exception {
    return Long.parseLong(ring.get("/types/" + path).header("x-gramme-expires-in").orElseThrow());
  }
}
