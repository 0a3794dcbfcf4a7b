package io.gramme.service.feed;

import static io.gramme.service.feed.FollowedRing.ANN;
import static io.gramme.service.feed.FollowedRing.BOB;
import static io.gramme.service.feed.FollowedRing.CAT;
import static io.gramme.service.feed.FollowedRing.DAN;
import static io.gramme.service.feed.FollowedRing.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Pages of any size over logs with any order and clocks, while members and reads fail. */
class FeedRoundProperties {

  private static final List<NodeId> NODES = List.of(ANN, BOB, CAT, DAN);

  @Property(tries = 100, shrinking = ShrinkingMode.OFF)
  void everyEntryIsFollowedByChangeOfItsKey(@ForAll long seed) {
    Random random = new Random(seed);
    FollowedRing ring = new FollowedRing(seed, NODES.toArray(NodeId[]::new));
    Cursor cursor = ring.begin();
    Set<String> due = new HashSet<>();
    int entries = 0;
    for (int step = 0; step < 10; step++) {
      for (int left = random.nextInt(20); left > 0; left--, entries++) {
        String key = key(random);
        ring.log(node(random)).add(key, random.nextInt(100));
        ring.sizes.put(key, random.nextInt(30) == 0 ? 2 << 20 : 1);
        due.add(key);
      }
      injectFaults(ring, random);
      int max = 1 + random.nextInt(30);
      Outcome outcome = ring.run(Optional.of(cursor.text()), max);
      assertThat(outcome).isNotInstanceOf(Gone.class);
      if (outcome instanceof Page page) {
        assertThat(keysOf(page)).hasSizeLessThanOrEqualTo(max).doesNotHaveDuplicates();
        assertThat(page.changes().isEmpty())
            .isEqualTo(page.cursor().places().equals(cursor.places()));
        keysOf(page).forEach(due::remove);
        if (page.isComplete()) assertThat(due).isEmpty();
        cursor = page.cursor();
      }
    }
    heal(ring);
    Page page;
    do {
      assertThat(entries--).as("each page passes an entry").isNotNegative();
      page = ring.page(cursor);
      keysOf(page).forEach(due::remove);
      cursor = page.cursor();
    } while (!page.isComplete());
    assertThat(due).isEmpty();
  }

  private static void injectFaults(FollowedRing ring, Random random) {
    heal(ring);
    ring.entriesLimit = 1 + random.nextInt(40);
    ring.isMemoryShort = random.nextInt(8) == 0;
    if (random.nextInt(4) == 0) ring.down.add(node(random));
    if (random.nextInt(4) == 0) ring.paused.add(node(random));
    if (random.nextInt(4) == 0) ring.silent.add(node(random));
    if (random.nextInt(4) == 0) ring.hanging.add(key(random));
    while (random.nextBoolean()) ring.unreadable.add(key(random));
  }

  private static void heal(FollowedRing ring) {
    List.of(ring.down, ring.paused, ring.silent, ring.hanging, ring.unreadable).forEach(Set::clear);
  }

  private static NodeId node(Random random) {
    return NODES.get(random.nextInt(NODES.size()));
  }

  private static String key(Random random) {
    return "k" + random.nextInt(40);
  }
}
