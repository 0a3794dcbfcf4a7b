package io.gramme.replica.vnode;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Creates vnodes whose stores are in memory. */
public final class MemoryVnodes {

  private MemoryVnodes() {}

  /** Opens the data directory of a node. Only its identity is on disk. */
  public static DataDirectory open(Path folder, NodeId node) {
    return TestDirectory.at(folder, StorageSettings.DEFAULTS.withEngine(EngineChoice.MEMORY))
        .node(node)
        .randomness(new Random(node.hashCode())::nextLong)
        .open();
  }

  /** The dependencies of the vnodes of a data directory. */
  public static Vnode.Dependencies dependencies(
      DataDirectory directory, LongSupplier wallMillis, VerifiedReplicas verified, Fences fences) {
    return dependencies(
        directory, wallMillis, verified, fences, (partition, bucket, replicas) -> {});
  }

  /** The same, with a listener for the stored records. */
  public static Vnode.Dependencies dependencies(
      DataDirectory directory,
      LongSupplier wallMillis,
      VerifiedReplicas verified,
      Fences fences,
      RecordListener records) {
    return new Vnode.Dependencies(
        TestNodes.of(directory.nodeId(), wallMillis, 0, new NodeStats(0)),
        new RecordRules(20, 100, 8 << 20),
        directory::incarnation,
        verified,
        fences,
        new Voters(directory.nodeId(), directory.permit(), Voters.Limits.DEFAULT),
        records);
  }

  /** Overwrites the record of {@code carts/ann} in a partition with invalid bytes. */
  public static void damage(DataDirectory directory, int partition) {
    byte[] key =
        ByteWriter.growing(64)
            .writeInt(partition)
            .writeByte('r')
            .writeRaw("default\0carts\0\1ann".getBytes(StandardCharsets.US_ASCII))
            .toByteArray();
    CompletableFuture<Void> written = new CompletableFuture<>();
    directory
        .writer()
        .submit(
            List.of(new EntryChange.Put(key, new byte[] {1, 2, 3, 4, 5})),
            Durability.SYNC,
            new WriteListener() {
              @Override
              public void stored() {
                written.complete(null);
              }

              @Override
              public void failed(WriteFailure why) {
                written.completeExceptionally(new IllegalStateException(why.toString()));
              }
            });
    written.join();
  }
}
