package io.gramme.bench.micro;

import io.gramme.core.merkle.HashTree;
import io.gramme.core.merkle.TreeShape;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The update of a partition's hash tree by a write. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class HashTreeBench {

  private final HashTree tree = HashTree.empty(TreeShape.DEFAULT);
  private final SplittableRandom random = new SplittableRandom(1);

  /** Replaces the digest of one key. */
  @Benchmark
  public int replaces() {
    return tree.replace(random.nextLong(), random.nextLong(), random.nextLong());
  }

  /** Also computes the new root. */
  @Benchmark
  public long replacesAndTellsTheRoot() {
    tree.replace(random.nextLong(), random.nextLong(), random.nextLong());
    return tree.root();
  }
}
