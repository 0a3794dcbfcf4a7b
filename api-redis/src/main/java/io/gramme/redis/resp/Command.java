package io.gramme.redis.resp;

import io.gramme.core.model.Blob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A request of a client or a script.
 *
 * @param words the name, then the arguments; at least the name
 */
public record Command(List<Blob> words) {

  /** The memory of the objects of one word. */
  public static final int BYTES_PER_WORD = 48;

  /** Redis repeats at most this much of a word in an error. No name or option is longer. */
  private static final int MAX_TEXT_BYTES = 128;

  public Command {
    words = List.copyOf(words);
    if (words.isEmpty()) throw new IllegalArgumentException("a command without a name");
  }

  /** A command of texts in UTF-8. */
  public static Command of(String... words) {
    return new Command(Arrays.stream(words).map(Blob::utf8).toList());
  }

  /** The name in lower case. */
  public String name() {
    return option(0);
  }

  /** The number of words, with the name. */
  public int size() {
    return words.size();
  }

  /** A word; the name has the index 0. */
  public Blob word(int index) {
    return words.get(index);
  }

  /** The words from an index on. */
  public List<Blob> from(int index) {
    return words.subList(index, words.size());
  }

  /** The start of a word, with one character for each byte. */
  public String text(int index) {
    byte[] bytes = word(index).bytes();
    return new String(
        bytes, 0, Math.min(bytes.length, MAX_TEXT_BYTES), StandardCharsets.ISO_8859_1);
  }

  /** The start of a word in lower case. */
  public String option(int index) {
    return text(index).toLowerCase(Locale.ROOT);
  }

  /** The size of all words. */
  public long bytes() {
    long bytes = 0;
    for (Blob word : words) bytes += word.size();
    return bytes;
  }

  /** The size of all words with their objects. Limits count this. */
  public long memoryBytes() {
    return bytes() + (long) BYTES_PER_WORD * words.size();
  }
}
