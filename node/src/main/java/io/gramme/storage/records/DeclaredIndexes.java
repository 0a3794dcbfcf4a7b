package io.gramme.storage.records;

import io.gramme.core.index.Declarations;
import io.gramme.core.index.Declarations.Owner;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * The declarations that the terms of a database follow, and the builds after a change of them.
 * Thread-safe.
 *
 * <p>Writes follow the declarations in the database, and not those of the catalog. A change is in
 * the engine's log before each write that follows it, and the end of its build after all entries.
 * No crash, and no late catalog, therefore leaves an index that counts as built and lacks a write.
 */
public final class DeclaredIndexes {

  /** Further changes wait while a build has more indexes. Removed ones would add up otherwise. */
  private static final int MAX_UNBUILT = 4 * FieldIndexes.MAX_COUNT;

  /**
   * The work of one call of {@link #build}.
   *
   * @param partition the partition of the vnode that runs it
   * @param partitions the number of partitions in the ring
   * @param limit the maximum number of entries, and that of records
   */
  public record Slice(int partition, int partitions, int limit) {}

  /**
   * @param changes the number of changes of the declarations in this start
   */
  private record State(
      Declarations declarations, NavigableMap<Owner, FieldBuild> builds, long changes) {

    Set<IndexName> unbuilt(Owner owner) {
      FieldBuild build = builds.get(owner);
      return build == null ? Set.of() : build.indexes();
    }

    EntryChange entry(Owner owner) {
      return new DeclaredEntry(
              owner, Optional.ofNullable(declarations.byOwner().get(owner)), unbuilt(owner))
          .toChange();
    }
  }

  private final NodeTerms terms;
  private final LongAdder misses = new LongAdder();

  /** The deletes of damaged entries, which join the next write. */
  private final List<EntryChange> damaged = new CopyOnWriteArrayList<>();

  private volatile State state;

  /** The declarations of the catalog, until the database has them. */
  private final AtomicReference<Optional<Declarations>> wanted =
      new AtomicReference<>(Optional.empty());

  /** The last argument of {@link #follow}, which most changes of the catalog repeat. */
  private final AtomicReference<Declarations> followed =
      new AtomicReference<>(new Declarations(Map.of()));

  /** Builds take turns, so that a large bucket does not delay a small one. */
  private volatile Owner lastTurn = new Owner("", Blob.EMPTY);

  DeclaredIndexes(NodeTerms terms) {
    this.terms = terms;
    Map<Owner, FieldIndexes> declared = new HashMap<>();
    NavigableMap<Owner, FieldBuild> builds = new TreeMap<>();
    for (DeclaredEntry entry : load()) {
      entry.own().ifPresent(fields -> declared.put(entry.owner(), fields));
      if (!entry.unbuilt().isEmpty())
        builds.put(entry.owner(), new FieldBuild(entry.owner(), entry.unbuilt(), terms));
    }
    state = new State(new Declarations(declared), builds, 0);
  }

  /** After damage, all partitions build their entries for the declarations that remain. */
  private List<DeclaredEntry> load() {
    List<DeclaredEntry> entries = new ArrayList<>();
    try {
      terms
          .writer()
          .scan(
              EntryKind.DECLARED.firstOf(EntryKind.NODE),
              EntryKind.DECLARED.endOf(EntryKind.NODE),
              (key, value) ->
                  PartitionEntries.matchesChecksum(key, value)
                      ? entries.add(DeclaredEntry.of(key, value))
                      : damaged.add(new EntryChange.Delete(key)));
      if (!damaged.isEmpty())
        terms.onDamage(new StoreDamagedException("a declaration has a wrong checksum"));
    } catch (StoreDamagedException e) {
      terms.onDamage(e);
    }

    return entries;
  }

  /** Sets the declarations that the next slice adopts. The call never waits. */
  public void follow(Declarations declarations) {
    if (followed.getAndSet(declarations) == declarations && damaged.isEmpty()) return;
    // During a change, the request for it is still present.
    boolean isStored = wanted.get().isEmpty() && declarations.equals(state.declarations());
    if (!isStored || !damaged.isEmpty()) wanted.set(Optional.of(declarations));
  }

  /**
   * The declarations that writes follow. The caller holds the lock of a store while it uses them.
   */
  public FieldIndexes of(Bucket bucket) {
    return state.declarations().of(bucket);
  }

  /** Whether the entries of the query's index are built for exactly its declaration. */
  public boolean serve(Query query) {
    State now = state;
    IndexName index = query.range().index();
    Owner owner = Owner.of(query.bucket());
    return now.declarations().of(owner).only(index).equals(query.declared())
        && !now.unbuilt(owner).contains(index)
        && !now.unbuilt(owner.ofType()).contains(index);
  }

  /** The number of changes. After two, a declaration may have ended and returned. */
  public long changes() {
    return state.changes();
  }

  /** Whether a build corrects entries of a bucket. */
  boolean isBuilding(Bucket bucket) {
    Map<Owner, FieldBuild> builds = state.builds();
    Owner owner = Owner.of(bucket);
    return builds.containsKey(owner) || builds.containsKey(owner.ofType());
  }

  /** Whether a build has not passed a partition yet. */
  public boolean isBuilding(int partition) {
    return state.builds().values().stream().anyMatch(build -> build.partition() <= partition);
  }

  /** The number of stored records that lack a term for another reason than a missing field. */
  public long misses() {
    return misses.sum();
  }

  void onMiss() {
    misses.increment();
  }

  /** The partition whose vnode should run the next slice; empty if there is no work. */
  public OptionalInt nextPartition() {
    Optional<Map.Entry<Owner, FieldBuild>> next = nextBuild();
    if (next.isPresent()) return OptionalInt.of(next.get().getValue().partition());
    return wanted.get().isPresent() ? OptionalInt.of(0) : OptionalInt.empty();
  }

  private Optional<Map.Entry<Owner, FieldBuild>> nextBuild() {
    NavigableMap<Owner, FieldBuild> builds = state.builds();
    return Optional.ofNullable(builds.higherEntry(lastTurn))
        .or(() -> Optional.ofNullable(builds.firstEntry()));
  }

  /**
   * Adopts new declarations, and continues one build. Throws like {@link Store#roots}.
   *
   * @return whether no work is left
   */
  public synchronized boolean build(Slice slice) {
    Optional<Declarations> next = wanted.get();
    if (next.isPresent()
        && state.builds().values().stream().allMatch(it -> it.indexes().size() <= MAX_UNBUILT)) {
      adopt(next.get());
      wanted.compareAndSet(next, Optional.empty());
    }
    nextBuild()
        .ifPresent(turn -> {
          lastTurn = turn.getKey();
          if (turn.getValue().run(slice)) end(turn.getKey());
        });
    return nextPartition().isEmpty();
  }

  private void adopt(Declarations next) {
    Declarations before = state.declarations();
    SortedSet<Owner> owners = before.differingFrom(next);
    NavigableMap<Owner, FieldBuild> builds = new TreeMap<>(state.builds());
    for (Owner owner : owners) {
      Set<IndexName> changed = before.of(owner).differingFrom(next.of(owner));
      if (changed.isEmpty()) continue;
      changed.addAll(state.unbuilt(owner));
      builds.put(owner, new FieldBuild(owner, changed, terms));
    }
    store(new State(next, builds, state.changes() + 1), owners);
  }

  private void end(Owner owner) {
    NavigableMap<Owner, FieldBuild> builds = new TreeMap<>(state.builds());
    builds.remove(owner);
    store(new State(state.declarations(), builds, state.changes()), Set.of(owner));
  }

  /** If the write fails later, all partitions build their entries, also at the next start. */
  private void store(State next, Set<Owner> changed) {
    List<EntryChange> changes = new ArrayList<>(damaged);
    changed.forEach(owner -> changes.add(next.entry(owner)));
    new IndexWrites(terms.writer()).submitShrinking(changes);
    damaged.clear();
    state = next;
  }
}
