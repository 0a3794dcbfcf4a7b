package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class RunningBundleTest extends VnodeFixture {

  private final List<Integer> turns = new ArrayList<>();

  @Test
  void storesAllRecordsInShortTurnsAndRespondsOnce() {
    int count = 2 * RunningBundle.MAX_WAVE + 1;
    List<Key> keys = IntStream.range(0, count).mapToObj(i -> Key.of("carts", "k" + i)).toList();

    assertThat(run(keys.stream().<Command>map(key -> mergeOf(key, sibling(1, "tea"))).toList()))
        .hasSize(count)
        .containsOnly(new Stored(1, ANN));
    assertThat(turns).containsExactly(RunningBundle.MAX_WAVE, RunningBundle.MAX_WAVE, 1);
    assertThat(keys)
        .allMatch(key -> directory.store(7).get(key).siblings().equals(sibling(1, "tea")));
    assertThat(replies.hasMessages()).isFalse();
  }

  @Test
  void refusesOnlyTheCommandThatWouldBeRefusedAlone() {
    assertThat(run(List.of(merge(1, "tea"), get(NOW - TOLERANCE - 1))))
        .containsExactlyInAnyOrder(new Stored(1, ANN), new Refused(1, ANN, Reason.DEADLINE_PASSED));
  }

  @Test
  void refusesTheReadsThatExceedTheSizeOfAResponse() {
    answerTo(mergeOf(CART, sibling(1, "x".repeat(BundleProtocol.MAX_BYTES / 2))));

    List<Reply> reads = run(List.of(get(NOW), get(NOW)));

    assertThat(reads.get(0)).isInstanceOf(KeyRead.class);
    assertThat(reads.get(1)).isEqualTo(new Refused(1, ANN, Reason.ANSWER_TOO_LARGE));
  }

  private List<Reply> run(List<Command> commands) {
    Queue<Command> mailbox = new ArrayDeque<>();
    RunningBundle.begin(new Bundle(commands), partition -> mailbox::add);
    while (!mailbox.isEmpty()) {
      assertThat(mailbox).as("the parts ahead of a client").hasSize(1);
      turns.add(((PerformPart) mailbox.element()).commands().size());
      vnode.run(mailbox.remove());
    }
    Awaitility.await().until(replies::hasMessages);
    return ((BundleAnswered) replies.receiveMessage()).replies();
  }
}
