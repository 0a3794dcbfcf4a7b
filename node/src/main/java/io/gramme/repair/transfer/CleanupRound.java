package io.gramme.repair.transfer;

import io.gramme.core.machine.Step;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.repair.transfer.CleanupEffect.AskSlice;
import io.gramme.repair.transfer.CleanupEffect.AwaitAnswers;
import io.gramme.repair.transfer.CleanupEffect.CleanUp;
import io.gramme.repair.transfer.CleanupEffect.FindMatching;
import io.gramme.repair.transfer.CleanupEffect.Push;
import io.gramme.repair.transfer.CleanupEffect.Read;
import io.gramme.repair.transfer.CleanupEffect.Report;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The protocol that deletes the records of a settled partition that this node no longer replicates.
 * Before that, all current replicas confirm that they store them.
 *
 * <pre>
 *   begin ─► Waiting ──slice──► Reading ─records─► Asking ─some replicas lack some─► Pushing
 *               ▲                  │ no records      │ all replicas store all           │
 *               │                  ▼                 ▼                                  │
 *               └───── next ─── Finished ◄────── CleaningUp ◄───────────────────────────┘
 * </pre>
 *
 * <p>A replica stores a record if it has the same siblings or has merged the record, because it can
 * have newer siblings. Records without confirmation from all replicas remain until a later round.
 * Late and repeated replies have no effect.
 */
sealed interface CleanupRound {

  /** Admission control granted a slice. */
  default Step<CleanupRound, CleanupEffect> onSlice() {
    return Step.to(this);
  }

  /** This node's replica returned a page of records. */
  default Step<CleanupRound, CleanupEffect> onRead(
      List<RecordCopy> copies, Blob last, boolean isEnd) {
    return Step.to(this);
  }

  /** A replica reported which of the given entries it stores unchanged. */
  default Step<CleanupRound, CleanupEffect> onMatchingFound(long call, List<LeafEntry> entries) {
    return Step.to(this);
  }

  /** A replica merged a record from this node. */
  default Step<CleanupRound, CleanupEffect> onStored(long call) {
    return Step.to(this);
  }

  /** This node's replica deleted records. */
  default Step<CleanupRound, CleanupEffect> onCleanedUp(int count) {
    return Step.to(this);
  }

  /** A replica rejected a request. */
  default Step<CleanupRound, CleanupEffect> onFailure(long call) {
    return Step.to(this);
  }

  /** The timeout for replies has passed. */
  default Step<CleanupRound, CleanupEffect> onDeadline() {
    return Step.to(this);
  }

  /**
   * The partition and the records to delete.
   *
   * @param preference the preference list of the partition; its first n nodes store a key with n
   *     replicas
   * @param maxReplicas largest replica count of the keys to delete, which is this node's position
   *     in the list
   * @param mayPush whether this node still participates in the ring and can send records to
   *     replicas
   */
  record Plan(List<NodeId> preference, int maxReplicas, boolean mayPush) {

    public Plan {
      preference = List.copyOf(preference);
      if (maxReplicas < 1)
        throw new IllegalArgumentException("the owner of a partition stores all its keys");
    }

    List<NodeId> replicaNodes(RecordCopy copy) {
      return preference.subList(0, Math.min(copy.policy().replicas(), preference.size()));
    }
  }

  /**
   * The data that all states of a round share.
   *
   * @param lastCall number of the last request to a replica
   * @param cleanedUp number of deleted records
   * @param remaining number of records that had to remain
   */
  record Progress(
      Plan plan, Blob after, boolean isEnd, long lastCall, long cleanedUp, long remaining) {

    Progress read(Blob last, boolean atEnd) {
      return new Progress(plan, last, atEnd, lastCall, cleanedUp, remaining);
    }

    Progress called(long call) {
      return new Progress(plan, after, isEnd, call, cleanedUp, remaining);
    }

    Progress counted(int deleted, int kept) {
      return new Progress(plan, after, isEnd, lastCall, cleanedUp + deleted, remaining + kept);
    }

    Step<CleanupRound, CleanupEffect> next() {
      return isEnd
          ? Step.to(new Finished(), new Report(cleanedUp, remaining))
          : Step.to(new Waiting(this), new AskSlice());
    }

    Step<CleanupRound, CleanupEffect> gaveUp() {
      return Step.to(new Finished(), new Report(cleanedUp, remaining + 1));
    }
  }

  /**
   * The records of one page.
   *
   * @param copies the records by their hash tree entry
   * @param missing the replicas that have not confirmed the record, by entry; sorted, so that the
   *     numbers of the requests are the same in every run
   */
  record Batch(Map<LeafEntry, RecordCopy> copies, Map<LeafEntry, Set<NodeId>> missing) {

    static Batch of(List<RecordCopy> copies, Plan plan) {
      Map<LeafEntry, RecordCopy> all = new LinkedHashMap<>();
      Map<LeafEntry, Set<NodeId>> missing = new HashMap<>();
      for (RecordCopy copy : copies) {
        long digest = EntryDigest.of(copy.key(), copy.siblings()).digest();
        LeafEntry entry = new LeafEntry(copy.key(), digest);
        all.put(entry, copy);
        missing.put(entry, new TreeSet<>(plan.replicaNodes(copy)));
      }
      return new Batch(all, missing);
    }

    Map<NodeId, List<LeafEntry>> byReplica() {
      Map<NodeId, List<LeafEntry>> asked = new LinkedHashMap<>();
      for (LeafEntry entry : copies.keySet()) {
        for (NodeId replica : missing.get(entry))
          asked.computeIfAbsent(replica, first -> new ArrayList<>()).add(entry);
      }
      return asked;
    }

    Batch stored(NodeId replica, List<LeafEntry> entries) {
      Map<LeafEntry, Set<NodeId>> fewer = new HashMap<>(missing);
      for (LeafEntry entry : entries) {
        Set<NodeId> others = new TreeSet<>(fewer.getOrDefault(entry, Set.of()));
        if (others.remove(replica)) fewer.put(entry, others);
      }
      return new Batch(copies, fewer);
    }

    List<LeafEntry> proven() {
      return copies.keySet().stream().filter(entry -> missing.get(entry).isEmpty()).toList();
    }
  }

  /** Starts with the request for a slice. */
  static Step<CleanupRound, CleanupEffect> begin(Plan plan) {
    return new Progress(plan, Blob.EMPTY, false, 0, 0, 0).next();
  }

  /** Waits for a slice. */
  record Waiting(Progress progress) implements CleanupRound {

    @Override
    public Step<CleanupRound, CleanupEffect> onSlice() {
      return Step.to(
          new Reading(progress),
          new Read(progress.after(), progress.plan().maxReplicas()),
          new AwaitAnswers());
    }
  }

  /** Reads a page from this node's replica. */
  record Reading(Progress progress) implements CleanupRound {

    @Override
    public Step<CleanupRound, CleanupEffect> onRead(
        List<RecordCopy> copies, Blob last, boolean isEnd) {
      Progress updated = progress.read(last, isEnd);
      if (copies.isEmpty()) return updated.next();
      Batch batch = Batch.of(copies, progress.plan());
      long call = progress.lastCall();
      Map<Long, NodeId> open = new HashMap<>();
      List<CleanupEffect> effects = new ArrayList<>();
      for (Map.Entry<NodeId, List<LeafEntry>> each : batch.byReplica().entrySet()) {
        open.put(++call, each.getKey());
        effects.add(new FindMatching(call, each.getKey(), each.getValue()));
      }
      effects.add(new AwaitAnswers());
      return Step.to(new Asking(updated.called(call), batch, Map.of(), open), effects);
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onDeadline() {
      return progress.gaveUp();
    }
  }

  /**
   * Asks all replicas which of the records they store.
   *
   * @param answered replicas that have replied, by request number
   * @param open replicas that have not
   */
  record Asking(Progress progress, Batch batch, Map<Long, NodeId> answered, Map<Long, NodeId> open)
      implements CleanupRound {

    public Asking {
      answered = Map.copyOf(answered);
      open = Map.copyOf(open);
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onMatchingFound(long call, List<LeafEntry> entries) {
      if (!open.containsKey(call)) return Step.to(this);
      Map<Long, NodeId> more = new HashMap<>(answered);
      more.put(call, open.get(call));
      return new Asking(progress, batch.stored(open.get(call), entries), more, without(open, call))
          .evaluate();
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onFailure(long call) {
      return new Asking(progress, batch, answered, without(open, call)).evaluate();
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onDeadline() {
      return new Asking(progress, batch, answered, Map.of()).evaluate();
    }

    private Step<CleanupRound, CleanupEffect> evaluate() {
      if (!open.isEmpty()) return Step.to(this);
      Map<Long, Push> pushes = progress.plan().mayPush() ? pushes() : Map.of();
      if (pushes.isEmpty()) return CleaningUp.begin(progress, batch);
      List<CleanupEffect> effects = new ArrayList<>(pushes.values());
      effects.add(new AwaitAnswers());
      return Step.to(
          new Pushing(progress.called(progress.lastCall() + pushes.size()), batch, pushes),
          effects);
    }

    /**
     * Sends a record only if all replicas that lack it have replied. Otherwise it must remain
     * anyway.
     */
    private Map<Long, Push> pushes() {
      Set<NodeId> responded = Set.copyOf(answered.values());
      Map<Long, Push> pushes = new LinkedHashMap<>();
      long call = progress.lastCall();
      for (LeafEntry entry : batch.copies().keySet()) {
        Set<NodeId> missing = batch.missing().get(entry);
        if (!responded.containsAll(missing)) continue;
        for (NodeId replica : missing)
          pushes.put(++call, new Push(call, replica, entry, batch.copies().get(entry)));
      }
      return pushes;
    }
  }

  /** Sends missing records to the replicas. */
  record Pushing(Progress progress, Batch batch, Map<Long, Push> open) implements CleanupRound {

    public Pushing {
      open = Map.copyOf(open);
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onStored(long call) {
      if (!open.containsKey(call)) return Step.to(this);
      Push push = open.get(call);
      Batch fewer = batch.stored(push.replica(), List.of(push.entry()));
      return new Pushing(progress, fewer, without(open, call)).evaluate();
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onFailure(long call) {
      return new Pushing(progress, batch, without(open, call)).evaluate();
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onDeadline() {
      return CleaningUp.begin(progress, batch);
    }

    private Step<CleanupRound, CleanupEffect> evaluate() {
      return open.isEmpty() ? CleaningUp.begin(progress, batch) : Step.to(this);
    }
  }

  /** Deletes confirmed records that have not changed since. */
  record CleaningUp(Progress progress, int asked) implements CleanupRound {

    static Step<CleanupRound, CleanupEffect> begin(Progress progress, Batch batch) {
      List<LeafEntry> proven = batch.proven();
      Progress counted = progress.counted(0, batch.copies().size() - proven.size());
      if (proven.isEmpty()) return counted.next();
      return Step.to(
          new CleaningUp(counted, proven.size()), new CleanUp(proven), new AwaitAnswers());
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onCleanedUp(int count) {
      return progress.counted(count, asked - count).next();
    }

    @Override
    public Step<CleanupRound, CleanupEffect> onDeadline() {
      return progress.gaveUp();
    }
  }

  /** The round has ended. */
  record Finished() implements CleanupRound {}

  private static <T> Map<Long, T> without(Map<Long, T> calls, long call) {
    Map<Long, T> fewer = new HashMap<>(calls);
    fewer.remove(call);
    return fewer;
  }
}
