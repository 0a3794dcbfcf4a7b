package io.gramme.redis.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import io.gramme.redis.change.Task;
import io.gramme.redis.keys.KeyQueue.Waiting;
import io.gramme.redis.resp.Command;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeyQueueTest {

  private final KeyQueue<Integer> queue = new KeyQueue<>();

  private boolean offer(String user, int number, int bytes, long nanos) {
    Task task = new Task(List.of(Command.of("SET", "k", "x".repeat(bytes))), Set.of());
    return queue.offer(new Waiting<>(task, new Requester.OfUser(user), nanos, number));
  }

  @Test
  void leavesRoomForAnotherClient() {
    for (int i = 0; i < KeyQueue.MAX_WAITING; i++) assertThat(offer("ann", i, 0, 0)).isTrue();
    assertThat(offer("ann", 0, 0, 0)).isFalse();
    assertThat(offer("bob", 0, 0, 0)).isTrue();
    queue.take(0);
    assertThat(offer("ann", 0, 0, 0)).isTrue();
  }

  @Test
  void isJoinableOnlyWhileItsTasksFillLessThanHalfOfIt() {
    for (int i = 1; i < KeyQueue.MAX_WAITING / 2; i++) offer("ann", i, 0, 0);
    queue.take(0);
    assertThat(queue.isJoinable()).isTrue();
    offer("ann", 0, 0, 0);
    assertThat(queue.isJoinable()).isFalse();
  }

  @Test
  void keepsOrderWhenBatchReturnsTasks() {
    for (int i = 0; i < 4; i++) offer("ann", i, i < 3 ? 1 : 300_000, 0);
    List<Waiting<Integer>> first = queue.take(0).batch();
    assertThat(first).extracting(Waiting::replyTo).containsExactly(0, 1, 2);
    queue.putBack(first.subList(1, 3));
    assertThat(queue.take(0).batch()).extracting(Waiting::replyTo).containsExactly(1, 2);
    assertThat(queue.take(0).batch()).extracting(Waiting::replyTo).containsExactly(3);
  }

  @Test
  void doesNotRunTaskThatHasWaitedTooLong() {
    offer("ann", 0, 1, 0);
    offer("ann", 1, 1, 1);
    KeyQueue.Taken<Integer> taken = queue.take(KeyQueue.MAX_WAIT.toNanos() + 1);
    assertThat(taken.overdue()).extracting(Waiting::replyTo).containsExactly(0);
    assertThat(taken.batch()).extracting(Waiting::replyTo).containsExactly(1);
  }
}
