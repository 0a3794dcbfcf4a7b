package io.gramme.recipes;

import static io.gramme.recipes.Language.nodes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.LocalRing;
import io.gramme.recipes.DyingNodes.Moment;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Carts and stock in Python and JavaScript change once when a node dies. */
@Tag("ports")
class CartProgramsTest {

  private static final String CARTS = "/types/siblings/buckets/carts/keys/";
  private static final String STOCK = "/types/names/buckets/stock/keys/";

  @TempDir static Path directory;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(directory.resolve("ring"), 3, 8, 3);
    ring.createType("names", "'gramme_consistent':true");
    for (int key = 0; key < 64; key++) {
      var put = LocalRing.put("/types/names/buckets/enrolled/keys/" + key, "v");
      String node = ring.address(key % 3);
      LocalRing.until(() -> LocalRing.CLIENT.exchange(node, put).isDone());
    }
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  /** A write that took effect twice would leave two siblings. */
  @ParameterizedTest
  @EnumSource
  void writesOnceWhenNodeDiesAtEitherRequest(Language language) throws Exception {
    for (Moment moment : Moment.values())
      for (int request = 1; request <= 2; request++)
        try (DyingNodes dying = new DyingNodes(ring, request, moment)) {
          String customer = language + "-" + moment + request;
          assertThat(language.run(nodes(dying.addresses()), "cart", customer, "tea"))
              .isEqualTo("0 tea");
          assertThat(dying.hasDeath()).isTrue();
          assertHasOnly(customer, "[\"tea\"]");
        }
  }

  @ParameterizedTest
  @EnumSource
  void takesTheTimeThatANodeRequires(Language language) throws Exception {
    String customer = language + "-ahead";
    String ahead = (System.currentTimeMillis() + 30_000) + "000 a corrected";
    ring.change(LocalRing.put(CARTS + customer, "[]").with("X-Gramme-Write", ahead));
    assertThat(language.run(nodes(ring.address()), "cart", customer, "tea")).isEqualTo("0 tea");
    assertHasOnly(customer, "[\"tea\"]");
  }

  @ParameterizedTest
  @EnumSource
  void keepsNamesThatUrlsTreatSpecially(Language language) throws Exception {
    for (String customer : List.of("..", "a/../b+?%2E")) {
      String article = language.name();
      assertThat(language.run(nodes(ring.address()), "cart", customer, article)).startsWith("0 ");
      String key = URLEncoder.encode(customer, UTF_8).replace(".", "%2E");
      assertThat(ring.get(CARTS + key).text()).contains(article);
    }
  }

  @ParameterizedTest
  @EnumSource
  void sellsOnceWhenNodeDiesAtTheSale(Language language) throws Exception {
    for (Moment moment : Moment.values())
      try (DyingNodes dying = new DyingNodes(ring, 2, moment)) {
        String article = language + "-" + moment;
        ring.change(LocalRing.put(STOCK + article, "3"));
        assertThat(language.run(nodes(dying.addresses()), "stock", article))
            .contains(moment == Moment.BEFORE_EFFECT ? "0 sold, 2 left" : "OutcomeUnknown");
        assertThat(ring.get(STOCK + article).text()).isEqualTo("2");
      }
  }

  @Test
  void competingProgramsSellEachPieceOnce() throws Exception {
    ring.change(LocalRing.put(STOCK + "bread", "3"));
    Stream<Callable<String>> buyers =
        Stream.of(Language.values())
            .flatMap(language -> Stream.of(language, language))
            .map(language -> () -> language.run(nodes(ring.address()), "stock", "bread"));
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      assertThat(threads.invokeAll(buyers.toList()))
          .map(Future::get)
          .containsExactlyInAnyOrder(
              "0 sold, 2 left", "0 sold, 1 left", "0 sold, 0 left", "0 sold out");
    } finally {
      threads.shutdown();
    }
  }

  private static void assertHasOnly(String customer, String cart) throws Exception {
    assertThat(new String(ring.get(CARTS + customer + "?r=all").body(), UTF_8))
        .as(customer)
        .isEqualTo(cart);
  }
}
