package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FetchQueueTest {

  private final FetchQueue queue = new FetchQueue(2);

  @Test
  void grantsFetchesInOrderUpToLimit() {
    for (int partition : new int[] {5, 3, 5, 4}) queue.add(partition);
    assertThat(queue.next()).containsExactly(5, 3);
    assertThat(queue.next()).isEmpty();
    queue.release(3);
    assertThat(queue.next()).containsExactly(4);
  }

  @Test
  void ignoresRepeatedRequest() {
    queue.add(5);
    queue.next();
    queue.add(5);
    queue.release(5);
    assertThat(queue.next()).isEmpty();
  }

  @Test
  void releasesOnlyOwnPlace() {
    queue.add(1);
    queue.add(2);
    queue.next();
    queue.add(3);
    queue.release(7);
    assertThat(queue.next()).isEmpty();
  }
}
