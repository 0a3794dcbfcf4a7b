package io.gramme.replica.vnode;

import com.google.common.collect.Lists;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Hands the parts of a bundle to their vnodes, and joins the responses. The parts run in waves of
 * at most {@link #MAX_WAVE} commands, and each wave waits for the responses of the previous one.
 * The command of a client therefore never waits for a whole bundle, at a vnode or at the disk.
 *
 * <p>A part is <i>late</i> if it is open for the whole time between two checks. The waves then
 * continue without its vnode, and the sender receives their responses first. If more commands are
 * late than one vnode can hold, the disk is probably slow, and no wave begins. Thread-safe.
 */
public final class RunningBundle {

  static final int MAX_WAVE = 64;

  /** Two of these are less than the replica timeout, after which a read asks other nodes. */
  private static final Duration CHECK_EVERY = Duration.ofMillis(100);

  /** The checks last twice as long as a sender waits. A failed vnode never responds. */
  static final int MAX_CHECKS = 100;

  /** Runs a task later, on any thread. */
  @FunctionalInterface
  public interface Timers {

    /** Returns an action that cancels the task, if that is still possible. */
    Runnable start(Duration delay, Runnable task);
  }

  private static final class Part {
    private final int partition;
    private final Consumer<Command> vnode;
    private final List<Command> commands;
    private int awaited;

    Part(int partition, Consumer<Command> vnode, List<Command> commands) {
      this.partition = partition;
      this.vnode = vnode;
      this.commands = commands;
      awaited = commands.size();
    }
  }

  private final Bundle bundle;
  private final Timers timers;
  private final Queue<Part> waiting = new ArrayDeque<>();

  /** The open parts of the current wave. */
  private final List<Part> wave = new ArrayList<>();

  private final List<Part> late = new ArrayList<>();
  private final List<Reply> unsent = new ArrayList<>();
  private boolean isWaveNew;
  private int checks;
  private Runnable cancelCheck = () -> {};
  private long recordBytes;

  private RunningBundle(Bundle bundle, IntFunction<Consumer<Command>> vnodes, Timers timers) {
    this.bundle = bundle;
    this.timers = timers;
    Map<Integer, List<Command>> byPartition = new LinkedHashMap<>();
    for (Command command : bundle.commands())
      byPartition.computeIfAbsent(command.partition(), any -> new ArrayList<>()).add(command);
    byPartition.forEach((partition, commands) -> {
      for (List<Command> some : Lists.partition(commands, MAX_WAVE))
        waiting.add(new Part(partition, vnodes.apply(partition), some));
    });
  }

  /**
   * @param vnodes returns the mailbox of a partition; only this thread calls it
   */
  public static void begin(Bundle bundle, IntFunction<Consumer<Command>> vnodes, Timers timers) {
    new RunningBundle(bundle, vnodes, timers).onCheck();
  }

  private synchronized void onCheck() {
    if (!isWaveNew) {
      late.addAll(wave);
      wave.clear();
    }
    if (wave.isEmpty()) advance();
    isWaveNew = false;
    if (!isFinished() && checks++ < MAX_CHECKS)
      cancelCheck = timers.start(CHECK_EVERY, this::onCheck);
  }

  /** Late responses share a message: they wait for the last one, or for the next check. */
  private synchronized void onReply(Part part, Reply reply) {
    keep(reply);
    if (--part.awaited > 0) return;
    boolean wasLate = late.remove(part);
    wave.remove(part);
    if (wave.isEmpty() && (!wasLate || late.isEmpty())) advance();
    if (isFinished()) cancelCheck.run();
  }

  private void keep(Reply reply) {
    long bytes = reply instanceof KeyRead read ? read.siblings().maxEncodedBytes() : 0;
    if (recordBytes + bytes > BundleProtocol.MAX_BYTES) {
      unsent.add(new Refused(reply.request(), reply.from(), Reason.ANSWER_TOO_LARGE));
    } else {
      recordBytes += bytes;
      unsent.add(reply);
    }
  }

  /** Starts the next wave, or responds if none can start. A mailbox may respond at once. */
  private void advance() {
    if (late.stream().mapToInt(it -> it.awaited).sum() <= MAX_WAVE) fillWave();
    if (wave.isEmpty() && !unsent.isEmpty()) {
      bundle.answer(unsent.get(0).from(), unsent);
      unsent.clear();
    }
    isWaveNew = true;
    for (Part part : List.copyOf(wave))
      part.vnode.accept(new PerformPart(part.commands, reply -> onReply(part, reply)));
  }

  private void fillWave() {
    int room = MAX_WAVE;
    for (Iterator<Part> parts = waiting.iterator(); parts.hasNext(); ) {
      Part part = parts.next();
      if (hasLateVnode(part)) continue;
      room -= part.commands.size();
      if (room < 0) return;
      parts.remove();
      wave.add(part);
    }
  }

  private boolean hasLateVnode(Part part) {
    for (Part other : late) if (other.partition == part.partition) return true;
    return false;
  }

  private boolean isFinished() {
    return waiting.isEmpty() && wave.isEmpty() && late.isEmpty();
  }
}
