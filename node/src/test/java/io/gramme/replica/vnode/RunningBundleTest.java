package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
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
  private final Queue<Runnable> checks = new ArrayDeque<>();
  private final RunningBundle.Timers timers =
      (delay, check) -> {
        checks.add(check);
        return () -> checks.remove(check);
      };

  /** The parts that the vnodes have received, and not yet performed. */
  private final List<PerformPart> open = new ArrayList<>();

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
    assertThat(checks).isEmpty();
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

  @Test
  void respondsForTheOtherVnodesWhileOneIsStuck() {
    begin(100, 64, 10);
    check();
    perform(1);
    perform(2);

    assertThat(responses()).containsExactly(74);
    assertThat(open).as("the parts at the stuck vnode").hasSize(1);

    perform(0);
    perform(0);
    assertThat(responses()).containsExactly(100);
    assertThat(checks).isEmpty();
  }

  @Test
  void respondsOnceIfEachWaveMeetsOneCheck() {
    begin(64, 64, 64);
    perform(0);
    check();
    perform(1);
    check();
    assertThat(open).hasSize(1);
    perform(2);

    assertThat(responses()).containsExactly(192);
  }

  @Test
  void givesASlowDiskAtMostTwoWaves() {
    begin(64, 64, 64, 64);
    for (int i = 0; i < 5; i++) check();
    assertThat(open).hasSize(2);

    for (int partition = 0; partition < 4; partition++) perform(partition);
    assertThat(responses()).containsExactly(256);
  }

  @Test
  void respondsForALateVnodeWhileAnotherIsStuck() {
    begin(1, 2, 3);
    perform(2);
    check();
    perform(1);
    check();

    assertThat(responses()).containsExactly(3, 2);
  }

  @Test
  void sendsTheResponsesOfAVnodeThatFailsInItsPartAndEndsItsChecks() {
    begin(2);
    open.get(0).replies().accept(new Stored(0, ANN));
    for (int i = 0; i < RunningBundle.MAX_CHECKS; i++) check();

    assertThat(responses()).containsExactly(1);
    assertThat(checks).isEmpty();
  }

  /** A bundle with a number of reads for each partition from 0. */
  private void begin(int... reads) {
    List<Command> commands = new ArrayList<>();
    for (int partition = 0; partition < reads.length; partition++)
      for (int i = 0; i < reads[partition]; i++)
        commands.add(new Get(commands.size(), partition, CART, NOW, replies.getRef()));
    RunningBundle.begin(new Bundle(commands), any -> it -> open.add((PerformPart) it), timers);
  }

  private void check() {
    checks.remove().run();
  }

  private void perform(int partition) {
    PerformPart part =
        open.stream().filter(it -> it.partition() == partition).findFirst().orElseThrow();
    open.remove(part);
    part.commands().forEach(it -> part.replies().accept(new Stored(it.request(), ANN)));
  }

  /** The number of replies in each new response. */
  private List<Integer> responses() {
    return replies.getAllReceived().stream().map(it -> BundleAnswered.unpack(it).size()).toList();
  }

  private List<Reply> run(List<Command> commands) {
    Queue<Command> mailbox = new ArrayDeque<>();
    RunningBundle.begin(new Bundle(commands), partition -> mailbox::add, timers);
    while (!mailbox.isEmpty()) {
      assertThat(mailbox).as("the parts ahead of a client").hasSize(1);
      turns.add(((PerformPart) mailbox.element()).commands().size());
      vnode.run(mailbox.remove());
    }
    Awaitility.await().until(replies::hasMessages);
    return ((BundleAnswered) replies.receiveMessage()).replies();
  }
}
