package io.gramme.service.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.service.feed.Cursor.Place;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class CursorTest {

  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

  private static final Cursor CURSOR = cursor(2);
  private static final String TEXT = CURSOR.text();

  /** Consumers store cursors across upgrades. */
  @Test
  void keepsItsText() {
    assertThat(TEXT)
        .isEqualTo(
            "ATdHCP_3cZ3VvlKNPwKeNL__________-QOA0JX_vDEDAjUQlewq9iqF__________6QTv7_________"
                + "f2HYQHHtBQa1__________-QTv__________fwE1EJXsKvYqhUWTv4Q");
    assertThat(Cursor.parse(TEXT)).contains(CURSOR);
  }

  @Test
  void rejectsEveryTruncation() {
    for (int length = 0; length < TEXT.length(); length++) {
      assertThat(Cursor.parse(TEXT.substring(0, length))).isEmpty();
      assertThat(Cursor.parse(TEXT.substring(length + 1))).isEmpty();
    }
  }

  @Test
  void rejectsEveryChangedCharacter() {
    for (int at = 0; at < TEXT.length(); at++)
      for (char other : (ALPHABET + " =+%ä").toCharArray())
        if (other != TEXT.charAt(at))
          assertThat(Cursor.parse(TEXT.substring(0, at) + other + TEXT.substring(at + 1)))
              .isEmpty();
  }

  @Test
  void rejectsAdditionsAndOtherTexts() {
    for (String text : List.of(TEXT + "A", TEXT + "=", TEXT + "\n", TEXT + TEXT, "null", "AAAAAA"))
      assertThat(Cursor.parse(text)).isEmpty();
  }

  @Test
  void throwsNothingForDamageWithValidChecksum() {
    byte[] original = Base64.getUrlDecoder().decode(TEXT);
    int length = original.length - Integer.BYTES;
    for (int at = 0; at < length; at++)
      for (int value : new int[] {0, 2, 0x7f, 0x80, 0xff}) {
        byte[] bytes = original.clone();
        bytes[at] = (byte) value;
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        ByteBuffer.wrap(bytes).putInt(length, (int) crc.getValue());
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        assertThat(Cursor.parse(text).map(Cursor::text).orElse(text)).isEqualTo(text);
        if (at == 0) assertThat(Cursor.parse(text)).as("another form").isEmpty();
      }
  }

  /** The server accepts 32 KiB, and each byte of the bucket's name can need three. */
  @Test
  void fitsIntoUriBesideLongestBucketName() {
    assertThat(cursor(256).text().length()).isLessThan(10 << 10);
    assertThat(cursor(FeedRound.MAX_LOGS).text().length())
        .isLessThan((32 << 10) - 3 * Bucket.MAX_NAME_BYTES - 512);
  }

  private static Cursor cursor(int members) {
    SortedMap<Digest, Place> places = new TreeMap<>();
    for (int i = 0; i < members; i++)
      places.put(
          Digest.of(new NodeId("n".repeat(60) + i)),
          new Place(-1 - i, new LogPosition(10_000, Long.MAX_VALUE - i)));
    return new Cursor(
        Digest.of(RingId.NONE),
        Digest.of(Bucket.of("orders")),
        -7,
        3,
        1_700_000_000_000L,
        3,
        places,
        new TreeSet<>(List.of(places.firstKey())));
  }
}
