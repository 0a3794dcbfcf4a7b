package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Cleanups with random contents, refusals, and late or repeated replies. */
class CleanupRoundProperties {

  private static final List<NodeId> PREFERENCE =
      IntStream.range(0, 5).mapToObj(i -> new NodeId("n" + i)).toList();

  @Property(tries = 1_000)
  void deletesOnlyRecordsThatAllReplicasStore(@ForAll long seed) {
    new World(seed).run();
  }

  private static final class World implements CleanupEffect.Shell {
    final Random random;
    final List<RecordCopy> here = new ArrayList<>();
    final Map<NodeId, Set<LeafEntry>> there = new HashMap<>();
    final List<Runnable> inFlight = new ArrayList<>();
    CleanupRound round = new CleanupRound.Finished();
    boolean isReported;

    World(long seed) {
      random = new Random(seed);
      for (NodeId node : PREFERENCE) there.put(node, new HashSet<>());
      for (int i = 0; i < 20; i++) {
        RecordCopy copy = copy(i, 1 + random.nextInt(3));
        here.add(copy);
        for (NodeId node : PREFERENCE) if (random.nextInt(4) > 0) there.get(node).add(entry(copy));
      }
    }

    void run() {
      apply(CleanupRound.begin(new CleanupRound.Plan(PREFERENCE, 3, random.nextBoolean())));
      for (int i = 0; i < 10_000 && !isReported; i++) {
        if (inFlight.isEmpty() || random.nextInt(20) == 0) apply(round.onDeadline());
        else inFlight.remove(random.nextInt(inFlight.size())).run();
      }
      assertThat(isReported).as("the pass ends").isTrue();
    }

    void apply(Step<CleanupRound, CleanupEffect> step) {
      round = step.next();
      step.effects().forEach(effect -> effect.performOn(this));
    }

    void send(Runnable message) {
      int copies = random.nextInt(6) == 0 ? random.nextInt(3) : 1;
      for (int i = 0; i < copies; i++) inFlight.add(message);
    }

    @Override
    public void askSlice() {
      inFlight.add(() -> apply(round.onSlice()));
    }

    @Override
    public void read(Blob after, int maxReplicas) {
      int from = after.size() == 0 ? 0 : Integer.parseInt(after.text());
      int to = Math.min(here.size(), from + 4);
      List<RecordCopy> copies = List.copyOf(here.subList(from, to));
      send(() -> apply(round.onRead(copies, Blob.utf8("" + to), to == here.size())));
    }

    @Override
    public void findMatching(long call, NodeId replica, List<LeafEntry> entries) {
      send(() -> {
        List<LeafEntry> held = entries.stream().filter(there.get(replica)::contains).toList();
        send(() -> apply(round.onMatchingFound(call, held)));
      });
    }

    @Override
    public void push(long call, NodeId replica, RecordCopy copy) {
      send(() -> {
        if (random.nextInt(4) == 0) {
          send(() -> apply(round.onFailure(call)));
          return;
        }
        there.get(replica).add(entry(copy));
        send(() -> apply(round.onStored(call)));
      });
    }

    @Override
    public void cleanUp(List<LeafEntry> entries) {
      Map<LeafEntry, Integer> replicas = new HashMap<>();
      here.forEach(copy -> replicas.put(entry(copy), copy.policy().replicas()));
      for (LeafEntry entry : entries) {
        for (NodeId replica : PREFERENCE.subList(0, replicas.get(entry)))
          assertThat(there.get(replica)).as("what " + replica + " holds").contains(entry);
      }
      send(() -> apply(round.onCleanedUp(entries.size())));
    }

    @Override
    public void awaitAnswers() {}

    @Override
    public void report(long cleanedUp, long left) {
      isReported = true;
    }
  }

  private static LeafEntry entry(RecordCopy copy) {
    return new LeafEntry(copy.key(), EntryDigest.of(copy.key(), copy.siblings()).digest());
  }

  private static RecordCopy copy(int number, int replicas) {
    Version version =
        new Version(
            new Dot(1, number + 1), new HybridTime(1), VersionVector.EMPTY, Value.text("v"));
    return new RecordCopy(
        Key.of("carts", "k" + number),
        Siblings.of(version),
        new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS));
  }
}
