package io.gramme.bench.micro;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Updates, merges and reads a set of 100 elements, as a replica does without its disk. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SetBench {

  private static final int ELEMENTS = 100;
  private static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);

  private final SplittableRandom random = new SplittableRandom(1);
  private final DataTypeUpdate addOne = adding(50, 51);
  private final LocalRecord set = updated(LocalRecord.NONE, adding(0, ELEMENTS));
  private final Siblings concurrent =
      updated(set, adding(1, 2)).siblings().merge(elsewhere().siblings());

  /** Adds an element that the set contains. */
  @Benchmark
  public LocalRecord addsElement() {
    return updated(set, addOne);
  }

  /** The value for the response to a read. */
  @Benchmark
  public DataValue readsElements() {
    return DataValue.of(DataType.SET, set.siblings().state());
  }

  /** The value of two concurrent versions. */
  @Benchmark
  public DataValue mergesConcurrentVersions() {
    return DataValue.of(DataType.SET, concurrent.state());
  }

  /** The same set after an update by another replica. */
  private LocalRecord elsewhere() {
    LocalRecord copy = LocalRecord.NONE.merge(set.siblings());
    return updated(copy, adding(2, 3));
  }

  private LocalRecord updated(LocalRecord record, DataTypeUpdate update) {
    var source =
        new VersionSource(
            WriteIdentity.first(HybridTime.ofMillis(1_000), random.nextLong()),
            1_000,
            1,
            random::nextLong);
    Change change =
        RULES.createVersion(record, VersionVector.EMPTY, update, Samples.POLICY, source);
    return ((Change.Store) change).record();
  }

  private static DataTypeUpdate adding(int from, int to) {
    TreeSet<Blob> added =
        IntStream.range(from, to)
            .mapToObj(i -> Blob.utf8("element " + i))
            .collect(Collectors.toCollection(TreeSet::new));
    return OperationFormat.encode(DataType.SET, new Operation.UpdateSet(added, new TreeSet<>()));
  }
}
