package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Selects the id of the node, based on the recorded one. */
interface Naming {

  NodeId name(Optional<NodeId> recorded);

  /** The recorded id, or a random one. */
  static Naming any(LongSupplier randomness) {
    return recorded -> recorded.orElseGet(() -> randomId(randomness));
  }

  /** This id. It rejects a directory of another node. */
  static Naming only(Path root, NodeId node) {
    return recorded -> {
      if (recorded.isPresent() && !recorded.get().equals(node))
        throw new DirectoryRefusedException(
            root
                + " belongs to node '"
                + recorded.get()
                + "', and node '"
                + node
                + "' is configured. Configure the id "
                + recorded.get()
                + ", or give this node a data directory of its own.");
      return node;
    };
  }

  private static NodeId randomId(LongSupplier randomness) {
    HexFormat hex = HexFormat.of();
    return new NodeId(
        hex.toHexDigits(randomness.getAsLong()) + hex.toHexDigits(randomness.getAsLong()));
  }
}
