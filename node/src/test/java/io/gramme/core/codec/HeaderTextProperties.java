package io.gramme.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class HeaderTextProperties {

  private static String decoded(byte[] bytes) {
    return HeaderText.decode(bytes, 0, bytes.length);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Property(tries = 5000)
  void returnsAnyBytesUnchanged(@ForAll byte[] bytes) {
    assertThat(HeaderText.encode(decoded(bytes))).isEqualTo(bytes);
  }

  @Property(tries = 5000)
  void returnsMixedCharacterSetsUnchanged(@ForAll("mixtures") List<byte[]> parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    parts.forEach(bytes::writeBytes);
    assertThat(HeaderText.encode(decoded(bytes.toByteArray()))).isEqualTo(bytes.toByteArray());
  }

  @Property
  void decodesUtf8AsText(@ForAll("readable") String text) {
    assertThat(decoded(utf8(text))).isEqualTo(text);
  }

  /** During an upgrade, nodes of version 0.1.0 encode the same text. */
  @Property(tries = 5000)
  void firstVersionSendsSameBytes(@ForAll("sentByTheFirstVersion") List<byte[]> parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    parts.forEach(bytes::writeBytes);
    assertThat(sentByTheFirstVersion(decoded(bytes.toByteArray()))).isEqualTo(bytes.toByteArray());
  }

  private static byte[] sentByTheFirstVersion(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    text.codePoints()
        .forEach(point -> {
          if (point >= 0xffa0 && point <= 0xffff) bytes.write(point & 0xff);
          else bytes.writeBytes(utf8(Character.toString(point)));
        });
    return bytes.toByteArray();
  }

  /** Version 0.1.0 stored halfwidth katakana unchanged, and Latin-1 from U+FF00. */
  @Example
  void sendsWhatTheFirstVersionStored() {
    assertThat(HeaderText.encode("\uff8a\uff9d")).isEqualTo(utf8("\uff8a\uff9d"));
    assertThat(HeaderText.encode("Ren\uffe9")).isEqualTo(new byte[] {'R', 'e', 'n', (byte) 0xe9});
  }

  @Provide
  Arbitrary<List<byte[]>> mixtures() {
    Arbitrary<byte[]> special =
        Arbitraries.of(
                "\uffe5", "\uffa0", "\uffff", "\uffc2", "\ufdd0", "\ufdef", "\uff80", "é", "𝄞")
            .map(HeaderTextProperties::utf8);
    return Arbitraries.oneOf(special, singleBytes(0x80), readable().map(HeaderTextProperties::utf8))
        .list()
        .ofMaxSize(8);
  }

  /**
   * Excludes bytes from 0x80 to 0x9f that are not UTF-8, and characters that are escaped by them.
   */
  @Provide
  Arbitrary<List<byte[]>> sentByTheFirstVersion() {
    Arbitrary<byte[]> special =
        Arbitraries.of("\uffe5", "\uffa0", "\uffbf", "\uffe0", "\uffff")
            .map(HeaderTextProperties::utf8);
    Arbitrary<byte[]> latin1 = singleBytes(0xa0).map(bytes -> new byte[] {bytes[0], ' '});
    return Arbitraries.oneOf(special, latin1, readable().map(HeaderTextProperties::utf8))
        .list()
        .ofMaxSize(8);
  }

  private static Arbitrary<byte[]> singleBytes(int min) {
    return Arbitraries.integers().between(min, 0xff).map(b -> new byte[] {b.byteValue()});
  }

  @Provide
  Arbitrary<String> readable() {
    return Arbitraries.strings()
        .withChars("aZ 9é")
        .withCharRange('\u0100', '\ud7ff')
        .withCharRange('\ue000', '\ufdcf')
        .withCharRange('\ufdf0', '\uff9f')
        .ofMaxLength(10);
  }
}
