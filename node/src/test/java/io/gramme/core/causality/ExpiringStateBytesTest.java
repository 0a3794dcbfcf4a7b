package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes of states and updates that expire, on disk and between nodes. They never change. */
class ExpiringStateBytesTest {

  private static final Blob CONTENT = Blob.utf8("ab");
  private static final DataTypeState STATE =
      new DataTypeState(DataType.MAP, true, CONTENT, new Expiry.At(300), false);

  static Stream<Arguments> payloads() {
    var afterDelete = new DataTypeState(DataType.SET, true, CONTENT, new Expiry.At(300), true);
    var update = new DataTypeUpdate(DataType.MAP, CONTENT, true);
    return Stream.of(
        Arguments.of(STATE, "06 ac02 00 03 01 026162"),
        Arguments.of(afterDelete, "06 ac02 01 01 01 026162"),
        Arguments.of(afterDelete.emptied(), "06 ac02 01 01 00 00"),
        Arguments.of(update.lasting(new Lifetime(60)), "07 3c 03 01 026162"),
        Arguments.of(new DataTypeState(DataType.MAP, true, CONTENT), "04 03 01 026162"),
        Arguments.of(update, "05 03 01 026162"));
  }

  @ParameterizedTest
  @MethodSource("payloads")
  void writesAndReadsGoldenBytes(Payload payload, String golden) {
    assertThat(ByteWriter.bytesOf(out -> Version.writePayload(payload, out)))
        .isEqualTo(bytes(golden));
    assertThat(Version.readPayload(ByteReader.of(bytes(golden)))).isEqualTo(payload);
  }

  @ParameterizedTest
  @ValueSource(strings = {"06 00 00 03 01 026162", "07 00 03 01 026162", "07 ffffffff7f 03 01 00"})
  void rejectsEndOrLifetimeOutOfRange(String text) {
    assertThatThrownBy(() -> Version.readPayload(ByteReader.of(bytes(text))))
        .isInstanceOf(MalformedBytesException.class);
  }

  @Test
  void writesTheTimesOfAStateBeforeItsPayload() {
    Version version =
        new Version(new Dot(1, 1), HybridTime.ofMillis(200), VersionVector.EMPTY, STATE)
            .with(new StateTimes(129, 5));
    byte[] written = ByteWriter.bytesOf(version::writeTo);

    assertThat(written).endsWith(bytes("09 8101 05 06 ac02 00 03 01 026162"));
    assertThat(Version.readFrom(ByteReader.of(written))).isEqualTo(version);
    assertThatThrownBy(() -> version.with(new StateTimes(1, 201))).hasMessageContaining("cutoff");
  }

  /** Two such states would drop each other. */
  @Test
  void rejectsStateThatEndsBeforeItsVersion() {
    HybridTime end = HybridTime.ofMillis(300);
    assertThatThrownBy(() -> new Version(new Dot(1, 1), end, VersionVector.EMPTY, STATE))
        .hasMessageContaining("ends before");
  }

  private static byte[] bytes(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }
}
