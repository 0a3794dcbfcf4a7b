package io.gramme.redis.resp;

import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the commands in the bytes of one connection: arrays of bulk strings, or an {@link
 * InlineCommand}. It reserves each announced length before it allocates it, and drops a command
 * that has no room. Not thread-safe.
 *
 * <pre>
 *   COUNT ──▶ LENGTH ──▶ BYTES ──▶ END ──▶ LENGTH, or COUNT after the last word
 * </pre>
 */
public final class CommandReader {

  /** The limits of Redis itself. A greater number is no frame. */
  private static final int MAX_WORDS = 1 << 20;

  private static final int MAX_WORD_BYTES = 512 << 20;
  private static final int MAX_LINE_BYTES = 16;

  /** A first word of this size is read also without room. */
  static final int MAX_NAME_BYTES = 16;

  private static final byte[] NO_BYTES = {};

  /** What the reader has found. */
  public sealed interface Found {}

  /** A command. The caller releases its {@link Command#memoryBytes}. */
  public record Complete(Command command) implements Found {}

  /**
   * A command was read and dropped, and holds no memory.
   *
   * @param isTooLarge whether it exceeds the limit; otherwise the memory had no room
   * @param name its first word; {@link Blob#EMPTY} if that is too long for a name
   */
  public record Dropped(boolean isTooLarge, Blob name) implements Found {}

  /** The bytes are no command. Nothing can be read after them. */
  public record Malformed(String problem) implements Found {}

  /** The memory for commands. */
  public interface Memory {

    /** Returns false, and reserves nothing, without room. */
    boolean reserve(long bytes);

    void release(long bytes);
  }

  private enum Part {
    COUNT,
    LENGTH,
    BYTES,
    END
  }

  private final StringBuilder line = new StringBuilder();
  private byte[] input = NO_BYTES;
  private int position;
  private Part part = Part.COUNT;
  private List<Blob> words = new ArrayList<>();
  private int missingWords;
  private byte[] word = NO_BYTES;
  private int missingBytes;
  private long reservedBytes;
  private boolean isFirstWord;
  private Blob name = Blob.EMPTY;
  private boolean isDropped;
  private boolean isTooLarge;

  /** Adds the next bytes, after all earlier ones are consumed. The caller must not change them. */
  public void add(byte[] bytes) {
    if (hasBytes()) throw new IllegalStateException("earlier bytes are not consumed");
    input = bytes;
    position = 0;
  }

  /**
   * Reads up to the end of the next command. Empty if it has consumed all bytes, and needs more.
   *
   * @param maxBytes the limit of {@link Command#memoryBytes}
   */
  public Optional<Found> next(long maxBytes, Memory memory) {
    Optional<Found> found = Optional.empty();
    while (found.isEmpty() && hasBytes()) {
      if (part == Part.BYTES) readBytes();
      else found = readLine(maxBytes, memory);
    }
    // An idle connection holds no bytes.
    if (!hasBytes()) add(NO_BYTES);
    return found;
  }

  private void readBytes() {
    int count = Math.min(missingBytes, input.length - position);
    if (word.length > 0) System.arraycopy(input, position, word, word.length - missingBytes, count);
    position += count;
    missingBytes -= count;
    if (missingBytes == 0) part = Part.END;
  }

  private Optional<Found> readLine(long maxBytes, Memory memory) {
    char next = (char) Byte.toUnsignedInt(input[position++]);
    if (next != '\n')
      return line.append(next).length() > maxLineBytes(maxBytes) ? unexpected() : Optional.empty();
    Optional<Found> found =
        switch (part) {
          case COUNT -> onCount(maxBytes, memory);
          case LENGTH -> onLength(maxBytes, memory);
          case BYTES, END -> onEnd();
        };
    boolean isLong = line.length() > MAX_LINE_BYTES;
    line.setLength(0);
    if (isLong) line.trimToSize();
    return found;
  }

  private long maxLineBytes(long maxBytes) {
    boolean isInline = part == Part.COUNT && InlineCommand.canBeginWith(line.charAt(0));
    return isInline ? Math.min(maxBytes, InlineCommand.MAX_BYTES) : MAX_LINE_BYTES;
  }

  private Optional<Found> onCount(long maxBytes, Memory memory) {
    long count = numberAfter('*');
    if (count < 0) return onInline(maxBytes, memory);
    if (count > MAX_WORDS) return unexpected();
    missingWords = (int) count;
    isFirstWord = true;
    if (count > 0) part = Part.LENGTH;
    return Optional.empty();
  }

  /** Redis ignores an empty line too, and {@code redis-cli --pipe} sends one. */
  private Optional<Found> onInline(long maxBytes, Memory memory) {
    if (line.toString().isBlank()) return Optional.empty();
    Optional<Command> command = InlineCommand.parse(line.toString());
    if (command.isEmpty()) return unexpected();
    long bytes = command.get().memoryBytes();
    return Optional.of(
        bytes <= maxBytes && memory.reserve(bytes)
            ? new Complete(command.get())
            : new Dropped(bytes > maxBytes, command.get().word(0)));
  }

  private Optional<Found> onLength(long maxBytes, Memory memory) {
    long length = numberAfter('$');
    if (length < 0 || length > MAX_WORD_BYTES) return unexpected();
    missingBytes = (int) length;
    part = length == 0 ? Part.END : Part.BYTES;
    if (isDropped) return Optional.empty();
    long bytes = length + Command.BYTES_PER_WORD;
    isTooLarge = reservedBytes + bytes > maxBytes;
    isDropped = isTooLarge || !memory.reserve(bytes);
    if (isDropped) release(memory);
    else reservedBytes += bytes;
    if (!isDropped || isFirstWord && length <= MAX_NAME_BYTES) word = new byte[missingBytes];
    return Optional.empty();
  }

  private Optional<Found> onEnd() {
    if (line.length() != 1 || line.charAt(0) != '\r') return unexpected();
    if (!isDropped) words.add(Blob.wrap(word));
    if (isFirstWord) name = word.length <= MAX_NAME_BYTES ? Blob.wrap(word) : Blob.EMPTY;
    isFirstWord = false;
    word = NO_BYTES;
    part = --missingWords > 0 ? Part.LENGTH : Part.COUNT;
    if (missingWords > 0) return Optional.empty();
    Found found = isDropped ? new Dropped(isTooLarge, name) : new Complete(new Command(words));
    words = new ArrayList<>();
    reservedBytes = 0;
    isDropped = false;
    return Optional.of(found);
  }

  /** The number between the type and the carriage return; -1 for any other line. */
  private long numberAfter(char type) {
    int end = line.length() - 1;
    if (end < 2 || line.charAt(0) != type || line.charAt(end) != '\r') return -1;
    long number = 0;
    for (int i = 1; i < end; i++) {
      char digit = line.charAt(i);
      if (digit < '0' || digit > '9') return -1;
      number = number * 10 + digit - '0';
    }
    return number;
  }

  private Optional<Found> unexpected() {
    return Optional.of(
        new Malformed(
            switch (part) {
              case COUNT ->
                  "invalid multibulk length; this port serves Redis clients, whose requests are arrays,"
                      + " or lines of text with closed quotes and at most "
                      + InlineCommand.MAX_BYTES
                      + " bytes";
              case LENGTH -> "invalid bulk length";
              case BYTES, END -> "a bulk string is longer than its length";
            }));
  }

  /** Frees the memory of an incomplete command. */
  public void release(Memory memory) {
    memory.release(reservedBytes);
    reservedBytes = 0;
    words = new ArrayList<>();
    word = NO_BYTES;
  }

  /** Whether some added bytes are not consumed. */
  public boolean hasBytes() {
    return position < input.length;
  }

  /** Whether a part of a command is consumed, and the rest is not. */
  public boolean isInCommand() {
    return part != Part.COUNT || !line.isEmpty();
  }

  /** The bytes of the current word that are not consumed. */
  public long missingBytes() {
    return missingBytes;
  }

  /** The memory of the bytes that are not consumed, and of an incomplete command. */
  public long heldBytes() {
    return input.length + reservedBytes;
  }
}
