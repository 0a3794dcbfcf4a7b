package io.gramme.config;

import com.typesafe.config.Config;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size of the largest frame to another node. A larger message travels in parts, which is slow.
 *
 * <p>If the operator does not set it, it follows the limits of values and objects, up to an eighth
 * of the largest heap: the transport keeps some buffers of this size.
 *
 * @param bytes the size
 * @param warning for a limit above it that an eighth of the heap causes
 */
public record FrameSize(long bytes, Optional<String> warning) {

  private static final String TRANSPORT = "pekko.remote.artery.advanced";
  private static final String SIZE = "maximum-frame-size";

  /** The whole name of the setting. */
  public static final String SETTING = TRANSPORT + "." + SIZE;

  private static final HeapFraction MAX = new HeapFraction(8);

  /** The key, the metadata and the past of a value. */
  private static final long METADATA_BYTES = 128 << 10;

  /** The same for an object with many siblings. */
  private static final long OBJECT_METADATA_BYTES = 1 << 20;

  /**
   * The largest content of one message.
   *
   * @param limit the setting that permits it
   */
  private record Content(SettingValue limit, long bytes) {

    boolean fits(long size) {
      return bytes + METADATA_BYTES <= size;
    }
  }

  /**
   * Reads and checks the settings.
   *
   * @throws SettingRefusedException if the size is set, and a limit is too large for it
   */
  public static FrameSize from(Config config) {
    long set = new ConfigReader(config, TRANSPORT).arrayBytes(SIZE);
    SettingValue setting = SettingValue.of(config, SETTING);
    Content largest = largest(new ConfigReader(config, "gramme"));
    if (setting.isOwn()) {
      if (!largest.fits(set))
        throw new SettingRefusedException(
            largest.limit().stated()
                + " is too large for "
                + setting.stated()
                + ", the largest message between nodes: lower the first, or raise the second on all"
                + " nodes");
      return new FrameSize(set, Optional.empty());
    }
    // Two replicas can each have an object of the largest size under the same key.
    long max = MAX.ofThisProcess();
    long wanted = 2 * Math.min(max, largest.bytes()) + OBJECT_METADATA_BYTES;
    long size = Math.max(set, Math.min(max, wanted));
    return new FrameSize(
        size, largest.fits(size) ? Optional.empty() : Optional.of(warning(largest, size)));
  }

  private static String warning(Content largest, long size) {
    return largest.limit().stated()
        + " is too large for a ring of several nodes: messages between nodes have at most "
        + size
        + " bytes, an eighth of the largest heap. Lower the limit, or raise -Xmx on all nodes";
  }

  private static Content largest(ConfigReader reader) {
    return Stream.of("limits.object-bytes", "http.max-value-bytes", "http.max-properties-bytes")
        .filter(reader::has)
        .map(path ->
            new Content(
                SettingValue.of(reader.config(), reader.full(path)),
                reader.bytes(path, 0, Long.MAX_VALUE)))
        .max(Comparator.comparingLong(Content::bytes))
        .orElseThrow();
  }
}
