package io.gramme.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.Durability;
import java.nio.ByteBuffer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ByteReaderTest {

  @Test
  void rejectsInvalidBoolean() {
    refused(reading(2)::readBoolean);
  }

  @Test
  void rejectsNumberOfMoreThanTenBytes() {
    refused(reading(0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0)::readVarLong);
  }

  @Test
  void rejectsTooLargeLengthBeforeAllocation() {
    refused(reading(0xFF, 0xFF, 0xFF, 0xFF, 0x07)::readBlob);
    refused(reading(0xFF, 0xFF, 0xFF, 0xFF, 0x07)::readText);
  }

  @Test
  void readsOnlyIntsFromZeroToMaximum() {
    assertThat(reading(0xFF, 0xFF, 0xFF, 0xFF, 0x07).readVarInt()).isEqualTo(Integer.MAX_VALUE);
    refused(reading(0x80, 0x80, 0x80, 0x80, 0x08)::readVarInt);
    refused(ByteReader.of(ByteWriter.growing(16).writeVarLong(-1).toByteArray())::readVarInt);
  }

  @Test
  void rejectsUnknownConstant() {
    refused(() -> reading(Durability.values().length).readEnum(Durability.values()));
  }

  @Test
  void rejectsInvalidNodeAndKey() {
    refused(reading(1, '/')::readNode);
    refused(reading(1, 't', 1, 'b', 0)::readKey);
  }

  @Test
  void rejectsListWithTooFewElements() {
    refused(() -> reading(0xFF, 0xFF, 0xFF, 0xFF, 0x07).readList(ByteReader::readByte));
    refused(() -> reading(2, 0, 0, 0, 7).readList(ByteReader::readInt));
  }

  @Test
  void rejectsSectionWithInvalidLength() {
    refused(reading(0, 0, 0, 2, 7)::readSection);
    refused(reading(0xFF, 0xFF, 0xFF, 0xFF, 7)::readSection);
  }

  @Test
  void endsSectionBeforeFollowingBytes() {
    ByteWriter out = ByteWriter.growing(16);
    out.writeSection(() -> out.writeText("longer than the first buffer")).writeByte(7);
    ByteReader in = ByteReader.of(out.toByteArray());
    ByteReader section = in.readSection();
    assertThat(in.readByte()).isEqualTo(7);
    assertThat(section.readText()).isEqualTo("longer than the first buffer");
    assertThat(section.isAtEnd()).isTrue();
  }

  @Test
  void rejectsBytesAfterEnd() {
    refused(reading(1)::expectEnd);
  }

  @Test
  void readsFromBufferPositionAndAdvancesIt() {
    ByteBuffer buffer = ByteBuffer.wrap(new byte[] {9, 7, 5}).position(1);
    assertThat(ByteReader.of(buffer).readByte()).isEqualTo(7);
    assertThat(buffer.position()).isEqualTo(2);
  }

  private static ByteReader reading(int... values) {
    byte[] bytes = new byte[values.length];
    for (int i = 0; i < values.length; i++) bytes[i] = (byte) values[i];
    return ByteReader.of(bytes);
  }

  private static void refused(ThrowingCallable reading) {
    assertThatThrownBy(reading).isInstanceOf(MalformedBytesException.class);
  }
}
