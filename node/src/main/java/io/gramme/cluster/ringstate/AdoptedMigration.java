package io.gramme.cluster.ringstate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.core.ring.RingId;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/**
 * Reads events of the first journal format, {@code RingKeeper$Adopted(version)}, as {@link
 * EncodedRingDelta} of format 1. Old journals contain the old class name, which {@code
 * serialization.jackson.migrations} maps to this class. It also converts the old fields.
 */
public final class AdoptedMigration extends JacksonMigration {

  private static final int RENAMED = 2;
  private static final int FIRST_FORMAT = 1;

  @Override
  public int currentVersion() {
    return RENAMED;
  }

  @Override
  public String transformClassName(int fromVersion, String className) {
    return EncodedRingDelta.class.getName();
  }

  @Override
  public JsonNode transform(int fromVersion, JsonNode adopted) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    ArrayNode versions = nodes.arrayNode().add(adopted.get("version"));
    ObjectNode staged =
        nodes
            .objectNode()
            .put("of", RingId.NONE.hex())
            .put("clearedMillis", StagedChanges.NEVER.time())
            .put("clearedBy", StagedChanges.NEVER.author().value());
    staged.set("wishes", nodes.arrayNode());
    ObjectNode delta = nodes.objectNode().put("format", FIRST_FORMAT).put("root", "");
    delta.set("versions", versions);
    delta.set("progress", nodes.binaryNode(new byte[0]));
    delta.set("addresses", nodes.arrayNode());
    delta.set("staged", staged);
    return delta;
  }
}
