package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Selects the id of the node, based on the recorded one. */
interface Naming {

  NodeId name(Optional<NodeId> recorded) throws IOException;

  /** The recorded id, or a random one. */
  static Naming any(LongSupplier randomness) {
    return recorded -> recorded.orElseGet(() -> randomId(randomness));
  }

  /** This id. It rejects a directory of another node, unless that has the {@link UnusedFlag}. */
  static Naming only(Path root, NodeId node) {
    return recorded -> {
      if (recorded.isPresent() && !recorded.get().equals(node)) {
        requireUnused(root, recorded.get(), node);
        new UnusedFlag(root).prepareOtherId();
      }
      return node;
    };
  }

  /** Rejects another id for a directory that was in use. It changes nothing. */
  static void requireUnused(Path root, NodeId recorded, NodeId configured) throws IOException {
    if (new UnusedFlag(root).isUnused()) return;
    throw new DirectoryRefusedException(
        "%s belongs to node '%s', and node '%s' is configured. Configure the id %s, or give this node a data directory of its own."
            .formatted(root, recorded, configured, recorded));
  }

  private static NodeId randomId(LongSupplier randomness) {
    HexFormat hex = HexFormat.of();
    return new NodeId(
        hex.toHexDigits(randomness.getAsLong()) + hex.toHexDigits(randomness.getAsLong()));
  }
}
