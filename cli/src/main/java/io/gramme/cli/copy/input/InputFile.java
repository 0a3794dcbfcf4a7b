package io.gramme.cli.copy.input;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import io.gramme.config.TextFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * A text file that can be read several times. It stays open, so all passes read the same file, also
 * if another one takes its name. The standard input and pipes are copied into a temporary file.
 */
public final class InputFile implements AutoCloseable {

  /** The argument that names the standard input. */
  public static final String STANDARD_INPUT = "-";

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int SIGNATURE_BYTES = 8;
  private static final String GZIP = "1f8b";

  /** The first bytes of formats that people take for CSV, or pack it in. */
  private static final Map<String, String> OTHER_FORMATS =
      Map.of(
          "504b0304", "is a workbook or a ZIP archive. Save it as CSV, or unpack it",
          "d0cf11e0", "is a workbook of Excel. Save it as CSV",
          "28b52ffd", "is compressed with zstd. Unpack it, or compress it with gzip",
          "fd377a585a", "is compressed with xz. Unpack it, or compress it with gzip",
          "425a68393141", "is compressed with bzip2. Unpack it, or compress it with gzip",
          "5041523115", "is a Parquet file. Convert it to CSV or JSON Lines");

  private final String name;
  private final FileChannel channel;
  private final Optional<Charset> encoding;
  private final InputLimits limits;
  private long position;

  private InputFile(
      String name, FileChannel channel, Optional<Charset> encoding, InputLimits limits) {
    this.limits = limits;
    this.name = name;
    this.channel = channel;
    this.encoding = encoding;
  }

  /**
   * Opens a file.
   *
   * @param argument a path, or {@link #STANDARD_INPUT}
   * @param encoding the encoding of a file without a byte order mark; empty for UTF-8 or UTF-16
   * @throws IllegalArgumentException if the file cannot be read
   */
  public static InputFile open(
      String argument, InputStream standardInput, Optional<Charset> encoding) {
    return open(argument, standardInput, encoding, InputLimits.ofThisProcess());
  }

  /** The same with other limits than those of this process. */
  public static InputFile open(
      String argument, InputStream standardInput, Optional<Charset> encoding, InputLimits limits) {
    Path path = Path.of(argument);
    try {
      if (argument.equals(STANDARD_INPUT))
        return new InputFile("The input", copy(standardInput), encoding, limits);
      if (Files.isRegularFile(path))
        return new InputFile(argument, FileChannel.open(path), encoding, limits);
      try (InputStream pipe = Files.newInputStream(path)) {
        return new InputFile(argument, copy(pipe), encoding, limits);
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          argument + " cannot be read: " + TextFile.cause(path, e), e);
    }
  }

  /** The copy ends with its channel, or with the process. */
  private static FileChannel copy(InputStream in) throws IOException {
    FileChannel copy =
        FileChannel.open(
            Files.createTempFile("gramme-import-", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    try {
      in.transferTo(Channels.newOutputStream(copy));
      return copy;
    } catch (IOException e) {
      copy.close();
      throw e;
    }
  }

  /** The name in messages. */
  public String name() {
    return name;
  }

  InputLimits limits() {
    return limits;
  }

  /** The extension in lower case, without {@code .gz}. */
  public String extension() {
    String plain = name.toLowerCase(Locale.ROOT).replaceFirst("\\.gz$", "");
    return plain.substring(plain.lastIndexOf('.') + 1);
  }

  /** The number of stored bytes. */
  public long size() {
    try {
      return channel.size();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The number of stored bytes that the latest pass has read. */
  public long position() {
    return position;
  }

  /**
   * Reads the whole file, and returns a hash of its bytes.
   *
   * @param onPart receives the text, part by part
   * @throws InvalidFileException if a byte is no text, or the packed data are damaged
   */
  public HashCode check(Consumer<String> onPart) {
    HashingInputStream bytes = new HashingInputStream(Hashing.murmur3_128(), new Pass());
    char[] part = new char[BUFFER_BYTES];
    try (Reader text = text(bytes)) {
      for (int count = text.read(part); count >= 0; count = text.read(part))
        onPart.accept(new String(part, 0, count));
      return bytes.hash();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Begins a pass. The reader throws {@link InvalidFileException} for bytes that are no text. */
  Reader text() {
    return text(new Pass());
  }

  private Reader text(InputStream stored) {
    try {
      InputStream in = new BufferedInputStream(stored, BUFFER_BYTES);
      if (signature(in).startsWith(GZIP))
        in = new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES));
      String signature = signature(in);
      for (Map.Entry<String, String> format : OTHER_FORMATS.entrySet())
        if (signature.startsWith(format.getKey()))
          throw new InvalidFileException(this, format.getValue() + ".");
      return new DecodedText(this, in, encoding);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The first characters of the text. */
  public String head(int maxCharacters) {
    StringBuilder head = new StringBuilder();
    char[] part = new char[BUFFER_BYTES];
    try (Reader text = text()) {
      for (int count = 0; count >= 0 && head.length() < maxCharacters; ) {
        count = text.read(part, 0, Math.min(part.length, maxCharacters - head.length()));
        head.append(part, 0, Math.max(count, 0));
      }
      return head.toString();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static String signature(InputStream in) throws IOException {
    in.mark(SIGNATURE_BYTES);
    String signature = HexFormat.of().formatHex(in.readNBytes(SIGNATURE_BYTES));
    in.reset();
    return signature;
  }

  /** The exception for a failure of the disk or of gzip. */
  InvalidFileException unreadable(IOException failure) {
    String cause = failure.getMessage() == null ? "it ends too early" : failure.getMessage();
    return new InvalidFileException(this, "cannot be read: " + cause);
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The stored bytes from the start. */
  private final class Pass extends InputStream {
    private long offset;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = channel.read(ByteBuffer.wrap(bytes, from, length), offset);
      offset += Math.max(count, 0);
      position = offset;
      return count;
    }

    /** With 0, {@link GZIPInputStream} can ignore the further members of a file. */
    @Override
    public int available() throws IOException {
      return (int) Math.min(Integer.MAX_VALUE, Math.max(0, channel.size() - offset));
    }
  }
}
