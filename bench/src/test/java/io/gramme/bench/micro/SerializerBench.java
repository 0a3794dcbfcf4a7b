package io.gramme.bench.micro;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeSerializer;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Writes the messages of a read and a write into the transport's buffer, and reads them. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SerializerBench {

  private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
  private ActorSystem system;
  private VnodeSerializer serializer;
  private Get get;
  private KeyRead read;
  private Merge merge;
  private byte[] getBytes;
  private byte[] foundBytes;
  private byte[] mergeBytes;

  /** Creates the messages, and an actor system for their refs. */
  @Setup
  public void start() {
    system =
        ActorSystem.create(
            "micro",
            ConfigFactory.parseString("pekko.actor.provider = local, pekko.loglevel = OFF"));
    serializer = new VnodeSerializer((ExtendedActorSystem) system);
    ActorRef<Reply> replyTo = Adapter.toTyped(system.deadLetters());
    Siblings siblings = Samples.written(1, VersionVector.EMPTY);
    get = new Get(1, 7, Samples.key(1), 60_000, replyTo);
    read = new KeyRead(1, Samples.REPLICAS.get(0), siblings, Samples.POLICY, true);
    merge =
        new Merge(
            1,
            7,
            Samples.key(1),
            siblings,
            Samples.POLICY,
            MergeCause.WRITE,
            Durability.OS,
            60_000,
            replyTo);
    getBytes = serializer.toBinary(get);
    foundBytes = serializer.toBinary(read);
    mergeBytes = serializer.toBinary(merge);
  }

  /** Ends the actor system. */
  @TearDown
  public void stop() {
    system.terminate();
  }

  /** The request of a read. */
  @Benchmark
  public ByteBuffer writesGet() {
    return written(get);
  }

  /** The reply to it. */
  @Benchmark
  public ByteBuffer writesFound() {
    return written(read);
  }

  /** The message of a write to a replica. */
  @Benchmark
  public ByteBuffer writesMerge() {
    return written(merge);
  }

  /** See {@link #writesGet}. */
  @Benchmark
  public Object readsGet() {
    return serializer.fromBinary(getBytes, serializer.manifest(get));
  }

  /** See {@link #writesKeyRead}. */
  @Benchmark
  public Object readsFound() {
    return serializer.fromBinary(foundBytes, serializer.manifest(read));
  }

  /** See {@link #writesMerge}. */
  @Benchmark
  public Object readsMerge() {
    return serializer.fromBinary(mergeBytes, serializer.manifest(merge));
  }

  private ByteBuffer written(Object message) {
    buffer.clear();
    serializer.toBinary(message, buffer);
    return buffer;
  }
}
