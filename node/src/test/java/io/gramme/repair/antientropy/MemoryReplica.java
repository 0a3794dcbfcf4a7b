package io.gramme.repair.antientropy;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;

/** A replica in memory. It replies like a vnode. */
final class MemoryReplica {

  private static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);

  private static final ActorRef<Reply> NOBODY = TestInbox.<Reply>create().getRef();

  private final NodeId name;
  private final Random random;
  private final int maxEntries;
  private final Map<Key, LocalRecord> records = new HashMap<>();
  private final Map<Integer, Map<Key, EntryDigest>> byLeaf = new HashMap<>();
  private final SortedMap<Integer, HashTree> trees = new TreeMap<>();
  private final Set<Key> damaged = new HashSet<>();
  private long clock;

  /**
   * @param maxEntries maximum number of entries in a reply
   */
  MemoryReplica(NodeId name, long seed, int maxEntries) {
    this.name = name;
    this.random = new Random(seed);
    this.maxEntries = maxEntries;
  }

  Map<Key, Siblings> contents() {
    Map<Key, Siblings> contents = new HashMap<>();
    records.forEach((key, record) -> contents.put(key, record.siblings()));
    return contents;
  }

  Map<Key, ReplicationPolicy> policy() {
    Map<Key, ReplicationPolicy> policy = new HashMap<>();
    records.forEach((key, record) -> policy.put(key, record.policy()));
    return policy;
  }

  LocalRecord record(Key key) {
    return records.getOrDefault(key, LocalRecord.NONE);
  }

  void damage(Key key) {
    damaged.add(key);
  }

  /** A write by a client that has read this replica. */
  void write(Key key, Payload payload, ReplicationPolicy policy) {
    LocalRecord before = record(key);
    VersionSource source =
        new VersionSource(Identities.at(HybridTime.ofMillis(++clock)), clock, 1, random::nextLong);
    take(key, RULES.createVersion(before, before.siblings().seen(), payload, policy, source));
  }

  void merge(Key key, Siblings siblings, ReplicationPolicy policy) {
    take(key, RULES.merge(record(key), siblings, policy, MergeCause.ANTI_ENTROPY));
  }

  /** The round matches replies by the number of their question, so theirs is 0. */
  Reply answer(Question question) {
    return answer(SessionRunner.command(question, 0, 0, 0, 0, NOBODY));
  }

  Reply answer(VnodeProtocol.Command command) {
    long request = command.request();
    if (command instanceof TreeProtocol.GetRoots) return roots(request);
    if (command instanceof TreeProtocol.GetBranches ask)
      return new TreeProtocol.Branches(
          request, name, ask.nodes().stream().map(tree(ask.replicas())::branch).toList());
    if (command instanceof GetLeaves ask) return leaves(ask);
    if (command instanceof VnodeProtocol.Merge merge) {
      if (damaged.contains(merge.key())) return new Refused(request, name, Reason.RECORD_DAMAGED);
      merge(merge.key(), merge.siblings(), merge.policy());
      return new VnodeProtocol.Stored(request, name);
    }
    var get = (VnodeProtocol.Get) command;
    Key key = get.key();
    if (damaged.contains(key)) return new Refused(request, name, Reason.RECORD_DAMAGED);
    Siblings stored = record(key).siblings();
    if (stored.memoryBytes() > get.digestAboveBytes())
      return new VnodeProtocol.DigestRead(
          request, name, VnodeProtocol.DigestRead.of(key, stored), 0);
    return new VnodeProtocol.KeyRead(request, name, stored, record(key).policy(), true);
  }

  private Reply roots(long request) {
    SortedMap<Integer, Long> roots = new TreeMap<>();
    trees.forEach((replicas, tree) -> roots.put(replicas, tree.root()));
    return new TreeProtocol.Roots(request, name, roots);
  }

  private Reply leaves(GetLeaves ask) {
    List<LeafEntry> entries = new ArrayList<>();
    for (int leaf : ask.leaves())
      byLeaf
          .getOrDefault(leaf, Map.of())
          .forEach((key, digest) -> {
            if (record(key).policy().replicas() == ask.replicas() && ask.asksFor(digest.keyHash()))
              entries.add(new LeafEntry(key, digest.digest()));
          });
    return entries.size() > maxEntries
        ? new Refused(ask.request(), name, Reason.ANSWER_TOO_LARGE)
        : new TreeProtocol.Leaves(ask.request(), name, entries);
  }

  private HashTree tree(int replicas) {
    return trees.computeIfAbsent(replicas, none -> HashTree.empty(Question.SHAPE));
  }

  private void take(Key key, RecordRules.Change change) {
    LocalRecord before = record(key);
    LocalRecord after = ((RecordRules.Change.Store) change).record();
    clock = Math.max(clock, after.siblings().latestTime().millis());
    EntryDigest old = EntryDigest.of(key, before.siblings());
    EntryDigest fresh = EntryDigest.of(key, after.siblings());
    tree(before.policy().replicas()).replace(old.keyHash(), old.digest(), EntryDigest.ABSENT);
    tree(after.policy().replicas()).replace(old.keyHash(), EntryDigest.ABSENT, fresh.digest());
    records.put(key, after);
    byLeaf
        .computeIfAbsent(Question.SHAPE.leafOf(fresh.keyHash()), leaf -> new HashMap<>())
        .put(key, fresh);
  }
}
