package io.gramme.platform.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that control messages keep the manifests and fields of the first release, which wrote the
 * files.
 */
class ReleasedMessagesTest {

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT = ActorTestKit.create("released", ShippedConfig.load());

  private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());
  private static final ObjectMapper CBOR = new CBORMapper();
  private static final int JACKSON_CBOR = 33;

  @ParameterizedTest
  @CsvSource({
    "bucket-adopted, io.gramme.membership.BucketKeeper$Adopted",
    "bucket-compare, io.gramme.membership.BucketKeeper$Compare",
    "bucket-entries, io.gramme.membership.BucketKeeper$Entries",
    "bucket-kept, io.gramme.membership.BucketKeeper$Kept",
    "ring-ask-facts, io.gramme.membership.RingGossip$AskFacts",
    "ring-facts, io.gramme.membership.RingGossip$Facts",
    "ring-gossip, io.gramme.membership.RingGossip$Gossip",
    "ring-greeting, io.gramme.membership.RingProtocol$Greeting",
    "ring-introduce, io.gramme.membership.RingProtocol$Introduce"
  })
  void writesAllFieldsOfReleasedMessage(String file, String manifest) throws IOException {
    byte[] released = golden(file + "-1.cbor");
    Object message = SERIALIZATION.deserialize(released, JACKSON_CBOR, manifest).get();
    Serializer serializer = SERIALIZATION.findSerializerFor(message);
    assertThat(serializer.identifier()).isEqualTo(JACKSON_CBOR);
    assertThat(Serializers.manifestFor(serializer, message)).isEqualTo(manifest);
    JsonNode written = CBOR.readTree(SERIALIZATION.serialize(message).get());
    assertContains(written, CBOR.readTree(released), manifest);
  }

  /** Later versions may add fields, which released nodes ignore. */
  private static void assertContains(JsonNode written, JsonNode released, String path) {
    if (!released.isObject()) {
      assertThat(written).as(path).isEqualTo(released);
      return;
    }
    for (Map.Entry<String, JsonNode> field : released.properties()) {
      String name = field.getKey();
      assertThat(written.has(name)).as(path + "." + name).isTrue();
      assertContains(written.get(name), field.getValue(), path + "." + name);
    }
  }

  private static byte[] golden(String name) throws IOException {
    try (InputStream in = ReleasedMessagesTest.class.getResourceAsStream("/golden/" + name)) {
      return in == null ? new byte[0] : in.readAllBytes();
    }
  }
}
