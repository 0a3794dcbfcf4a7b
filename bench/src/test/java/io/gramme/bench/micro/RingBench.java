package io.gramme.bench.micro;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The search for the nodes of a key, and the serialization of a ring. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RingBench {

  private static final int KEYS = 1024;

  /** Nodes and partitions; the last pair is the maximum. */
  @Param({"3 64", "100 1024", "4096 65536"})
  public String size;

  private final Key[] keys = IntStream.range(0, KEYS).mapToObj(Samples::key).toArray(Key[]::new);
  private RingVersion version;
  private byte[] written;
  private Ring ring;
  private int next;

  /** Creates the ring. */
  @Setup
  public void deal() {
    String[] numbers = size.split(" ");
    List<Member> members =
        IntStream.range(0, Integer.parseInt(numbers[0]))
            .mapToObj(node -> Member.of(new NodeId(String.format("node-%06d", node))))
            .toList();
    version = RingVersion.first(members, Integer.parseInt(numbers[1]), 3);
    ring = Ring.of(version);
    written = writesTheVersion();
  }

  /** MD5 of type, bucket and key. */
  @Benchmark
  public int findsThePartition() {
    return ring.partitionOf(keys[next++ % KEYS]);
  }

  /** The first three of the preference list of the partition. */
  @Benchmark
  public List<NodeId> findsTheReplicas() {
    return ring.preferenceList(ring.partitionOf(keys[next++ % KEYS])).subList(0, 3);
  }

  /** Writes members and owners, as for the journal and gossip. */
  @Benchmark
  public byte[] writesTheVersion() {
    ByteWriter out = ByteWriter.growing(512);
    version.writeTo(out);
    return out.toByteArray();
  }

  /** Reads and checks the same bytes. */
  @Benchmark
  public RingVersion readsTheVersion() {
    return RingVersion.readFrom(ByteReader.of(written));
  }

  /** Creates the ring of a received version, without preference lists. */
  @Benchmark
  public Ring makesTheRing() {
    return Ring.of(version);
  }
}
