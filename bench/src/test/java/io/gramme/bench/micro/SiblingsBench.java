package io.gramme.bench.micro;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Merges and serializes siblings. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SiblingsBench {

  private final Siblings old = Samples.written(1, VersionVector.EMPTY);
  private final Siblings same = Samples.written(1, VersionVector.EMPTY);
  private final Siblings newer = Samples.written(2, old.seen());
  private final Siblings other = Samples.written(3, VersionVector.EMPTY);
  private final byte[] bytes = ByteWriter.bytesOf(newer::writeTo);

  /** Equal siblings, as in most reads. */
  @Benchmark
  public Siblings mergesTheSame() {
    return old.merge(same);
  }

  /** A newer version that covers the older one, as in most writes. */
  @Benchmark
  public Siblings mergesANewer() {
    return old.merge(newer);
  }

  /** Two concurrent versions. */
  @Benchmark
  public Siblings mergesAConcurrent() {
    return newer.merge(other);
  }

  /** Writes into a growing buffer. */
  @Benchmark
  public byte[] write() {
    ByteWriter out = ByteWriter.growing(512);
    newer.writeTo(out);
    return out.toByteArray();
  }

  /** Reads the bytes. */
  @Benchmark
  public Siblings read() {
    return Siblings.readFrom(ByteReader.of(bytes));
  }
}
