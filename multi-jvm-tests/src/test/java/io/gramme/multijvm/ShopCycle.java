package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Shops.Visitor;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the visitors of a shop do, and what they must see.
 *
 * @param store the port at which the cycle lists keys
 * @param database the number of a database that only this shop uses
 */
record ShopCycle(Framework framework, Shops shops, RedisTools store, int database) {

  static final String NOBODY = "-,-";

  /** The session must still exist when the keys are listed. */
  private static final int SHORT_SECONDS = 6;

  void run() {
    logInChangeAndLogOut();
    expire();
    if (framework.hasRateLimit()) exceedRateLimit();
    if (framework.hasCache()) useCache();
  }

  /**
   * Fills the cache with copies of one of its names, and clears it. Express clears its sessions.
   */
  void clearLargeCache(int entries) throws IOException {
    Visitor eve = shops.visitor();
    eve.get(framework.hasCache() ? "/cache/fetch?key=tea&value=3" : "/change?item=tea");
    String name =
        keys().stream()
            .filter(it -> it.endsWith("tea") || it.startsWith("sess:"))
            .findFirst()
            .orElseThrow();
    store.pipe(
        database, IntStream.range(0, entries).mapToObj(i -> "SET " + name + i + " 1").toList());
    assertThat(keys()).hasSizeGreaterThan(entries);
    // A library can stop to wait for the reply of its delete, and then reports an error.
    eve.send("/cache/clear");
    Waiting.that("the cache is empty")
        .until(() -> keys().stream().noneMatch(it -> it.startsWith(name)));
  }

  private void logInChangeAndLogOut() {
    Visitor ann = shops.visitor();
    ann.get("/change?item=tea");
    Visitor beforeLogin = ann.copy();
    ann.get("/login?user=ann&seconds=600");
    assertThat(ann.cookie()).isNotEqualTo(beforeLogin.cookie());
    assertEachShopShows(ann, "ann,tea");
    assertEachShopShows(beforeLogin, NOBODY);

    ann.get("/change?item=jam");
    assertEachShopShows(ann, "ann,jam");

    Visitor beforeLogout = ann.copy();
    ann.get("/logout");
    assertEachShopShows(beforeLogout, NOBODY);
  }

  /** Waits for the key, because a request would extend the session. */
  private void expire() {
    List<String> others = keys();
    Visitor bob = shops.visitor();
    bob.get("/login?user=bob&seconds=" + SHORT_SECONDS);
    assertThat(others.containsAll(keys())).as("no key is new").isFalse();
    Waiting.that("the key of the session expires").until(() -> others.containsAll(keys()));
    assertEachShopShows(bob, NOBODY);
  }

  private void exceedRateLimit() {
    Visitor cat = shops.visitor();
    String path = "/limited?client=cat" + System.nanoTime();
    assertThat(IntStream.range(0, 5).map(i -> cat.send(path).statusCode()).toArray())
        .containsExactly(200, 200, 200, 429, 429);
    cat.get("/limited?client=dan");
  }

  private void useCache() {
    Visitor eve = shops.visitor();
    assertThat(eve.get("/cache/fetch?key=tea&value=3")).isEqualTo("3");
    assertThat(eve.get("/cache/fetch?key=tea&value=4")).isEqualTo("3");
    eve.get("/cache/delete?key=tea");
    assertThat(eve.get("/cache/fetch?key=tea&value=5")).isEqualTo("5");
    eve.get("/cache/clear");
    assertThat(eve.get("/cache/fetch?key=tea&value=6")).isEqualTo("6");
  }

  /** Each request has the same cookie, because a shop replaces one that it does not find. */
  private static void assertEachShopShows(Visitor visitor, String session) {
    for (int i = 0; i < 3; i++) assertThat(visitor.copy().get("/show")).isEqualTo(session);
  }

  private List<String> keys() {
    return store.cli("-e", "-n", Integer.toString(database), "keys", "*").lines().toList();
  }
}
