package io.gramme.service.backup.files;

import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.ReplicaLines;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.Checksum;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The list of files in one backup of a node. It is written last, so a backup with a manifest is
 * complete.
 *
 * @param format the disk format of the node; versions up to 0.6.0 write 1 for 2
 * @param origin the source of the data
 * @param ringInfo the ring at the time of the backup
 * @param takenMillis the start of the backup, in milliseconds since 1970
 * @param run the start of the {@code backup --all} that has requested it, by the clock of the
 *     command
 * @param history empty up to version 0.5.0
 * @param files the files in the order of their copies; no name contains a line break
 */
public record BackupManifest(
    DiskFormat format,
    Origin origin,
    RingInfo ringInfo,
    long takenMillis,
    Optional<Instant> run,
    Optional<BackupHistory> history,
    List<Entry> files) {

  /** The only format that itself shows a consistent type. */
  private static final int CONSISTENT_FORMAT = 3;

  private static final List<String> FORMATS = List.of("1", "3", "4", "5", "6");

  /** The suffix of a manifest file, after its {@link #name}. */
  public static final String SUFFIX = ".backup";

  static final int MAX_FILES = 4_000_000;

  static final long MAX_BYTES = 1L << 30;

  private static final DateTimeFormatter NAMES =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern PATHS =
      Pattern.compile("failed-writes|(?:db|hints/db|journal|snapshots)/[A-Za-z0-9%_.-]{1,255}");
  private static final Pattern SUMS = Pattern.compile("[0-9a-f]{64}");
  private static final String FILE = "file=";
  private static final String NEEDS_REPAIR = "owes-repair";
  private static final String SUM = "sha256=";

  // Earlier versions ignore unknown fields, but reject unknown files.
  private static final String RUN = "run";
  private static final String CONSISTENT = "consistent";
  private static final String HORIZON = "horizon";
  private static final ReplicaLines FILLED = new ReplicaLines("filled=");

  /**
   * The source of the data.
   *
   * @param node the id of the node
   * @param directory the id of its data directory, as 16 hexadecimal digits
   * @param incarnation the incarnation at the start of the backup, never 0
   * @param startCount the start count of the process that made the backup, at least 1
   * @param needsRepair whether a full repair of the node was pending, so that the backup may lack
   *     records
   */
  public record Origin(
      NodeId node, String directory, long incarnation, int startCount, boolean needsRepair) {

    public Origin {
      if (startCount < 1) throw new IllegalArgumentException("start count " + startCount);
      if (incarnation == 0) throw new IllegalArgumentException("incarnation 0");
      if (!directory.matches("[0-9a-f]{16}"))
        throw new IllegalArgumentException("directory " + directory);
    }
  }

  /**
   * The ring at the time of the backup.
   *
   * @param epoch the epoch of the ring, 0 if there was none
   * @param partitions the number of partitions, 0 if there was no ring
   * @param graceMillis the minimum age of reaped tombstones
   * @param filled what the node knew about the replicas before it copied its records
   * @param hasConsistentTypes whether the ring had one; only formats above theirs store it
   */
  public record RingInfo(
      long epoch,
      int partitions,
      long graceMillis,
      FilledReplicas filled,
      boolean hasConsistentTypes) {

    public RingInfo {
      if (epoch < 0 || graceMillis < 0 || partitions < 0)
        throw new IllegalArgumentException("a negative number");
      if (partitions > Partitions.MAX_COUNT)
        throw new IllegalArgumentException(partitions + " partitions");
    }

    /** A ring without consistent types, and without knowledge about its replicas. */
    public RingInfo(long epoch, int partitions, long graceMillis) {
      this(epoch, partitions, graceMillis, FilledReplicas.UNKNOWN, false);
    }
  }

  /**
   * A file in the backup.
   *
   * @param path the path in the data directory
   * @param bytes the length
   * @param sha256 the checksum, as 64 hexadecimal digits
   */
  public record Entry(String path, long bytes, String sha256) {

    public Entry {
      if (!PATHS.matcher(path).matches() || path.contains(".."))
        throw new IllegalArgumentException("a file at " + path);
      if (bytes < 0) throw new IllegalArgumentException(bytes + " bytes");
      if (!SUMS.matcher(sha256).matches())
        throw new IllegalArgumentException("a checksum " + sha256);
    }
  }

  public BackupManifest {
    files = List.copyOf(files);
  }

  /** A backup as the first version wrote it. */
  public BackupManifest(
      Origin origin,
      RingInfo ringInfo,
      long takenMillis,
      Optional<Instant> run,
      List<Entry> files) {
    this(
        new DiskFormat(1, HybridTime.ZERO),
        origin,
        ringInfo,
        takenMillis,
        run,
        Optional.empty(),
        files);
  }

  /** Whether the ring had a consistent type. */
  public boolean hasConsistentTypes() {
    return format.number() == CONSISTENT_FORMAT || ringInfo.hasConsistentTypes();
  }

  /** The name of the backup: its start time. Names sort by time. */
  public String name() {
    return NAMES.format(Instant.ofEpochMilli(takenMillis));
  }

  /** The size of all files. */
  public long bytes() {
    return files.stream().mapToLong(Entry::bytes).sum();
  }

  /**
   * The reason why this backup must not return to a running cluster: it is older than the grace
   * period of tombstones. Other nodes may have reaped tombstones since, so deleted keys would
   * return.
   *
   * @param nowMillis the current time, in milliseconds since 1970
   */
  public Optional<String> problem(long nowMillis) {
    long ageMillis = nowMillis - takenMillis;
    if (ageMillis <= ringInfo.graceMillis()) return Optional.empty();
    return Optional.of(
        "the backup is "
            + ageMillis / 60_000
            + " minutes old, and tombstones are stored for "
            + ringInfo.graceMillis() / 60_000
            + " (gramme.tombstones.grace). Keys that were deleted since could return");
  }

  String text() {
    StringBuilder body = new StringBuilder();
    body.append("format=").append(format.number());
    body.append("\nnode=").append(origin.node());
    body.append("\ndirectory=").append(origin.directory());
    body.append("\nincarnation=").append(HexFormat.of().toHexDigits(origin.incarnation()));
    body.append("\nstarts=").append(origin.startCount());
    body.append('\n').append(NEEDS_REPAIR).append('=').append(origin.needsRepair());
    body.append("\ntaken=").append(takenMillis);
    body.append("\nepoch=").append(ringInfo.epoch());
    body.append("\npartitions=").append(ringInfo.partitions());
    body.append("\ngrace=").append(ringInfo.graceMillis()).append('\n');
    run.ifPresent(start -> body.append(RUN + "=").append(start.toEpochMilli()).append('\n'));
    if (format.number() > CONSISTENT_FORMAT)
      body.append(CONSISTENT + "=").append(ringInfo.hasConsistentTypes()).append('\n');
    if (format.isLatest())
      body.append(HORIZON + "=").append(format.firstHorizon().packed()).append('\n');
    history.map(BackupHistory::text).ifPresent(body::append);
    body.append(FILLED.text(ringInfo.filled().counts()));
    for (Entry file : files)
      body.append(FILE)
          .append(file.sha256())
          .append(' ')
          .append(file.bytes())
          .append(' ')
          .append(file.path())
          .append('\n');
    return body + SUM + Checksum.of(body.toString()) + "\n";
  }

  /**
   * Reads a manifest.
   *
   * @throws DirectoryRefusedException if the file is missing, incomplete, changed or of another
   *     format; the message names the reason
   * @throws StorageFailedException if the file cannot be read
   */
  public static BackupManifest read(Path file) {
    try {
      if (!Files.isRegularFile(file))
        throw new DirectoryRefusedException("there is no backup " + file);
      if (Files.size(file) > MAX_BYTES)
        throw new DirectoryRefusedException(file + " is too large to be a backup's manifest");
      return parse(new DurableFile(file).text());
    } catch (IllegalArgumentException | MalformedBytesException e) {
      throw new DirectoryRefusedException(
          file + " is no manifest of a backup, or is damaged: " + e.getMessage());
    } catch (IOException e) {
      throw new StorageFailedException("reading " + file + ": " + e, e);
    }
  }

  private static BackupManifest parse(String text) {
    int end = text.lastIndexOf(SUM);
    if (!text.startsWith("format=")) throw new MalformedBytesException("it has no format");
    String format = text.substring("format=".length(), text.indexOf('\n')).strip();
    if (!FORMATS.contains(format))
      throw new MalformedBytesException(
          "it has the format " + format + ", and this version reads " + String.join(", ", FORMATS));
    if (end < 0) throw new MalformedBytesException("it is cut short");
    String body = text.substring(0, end);
    if (!text.equals(body + SUM + Checksum.of(body) + "\n"))
      throw new MalformedBytesException("its checksum does not match");
    return fromBody(body);
  }

  private static BackupManifest fromBody(String body) {
    Map<String, String> fields = new LinkedHashMap<>();
    List<Entry> files = new ArrayList<>();
    for (String line : body.lines().toList()) {
      if (line.startsWith(FILE)) files.add(entry(line.substring(FILE.length())));
      else fields.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
      if (files.size() > MAX_FILES) throw new MalformedBytesException("too many files");
    }
    return new BackupManifest(
        new DiskFormat(
            Integer.parseInt(field(fields, "format")),
            new HybridTime(Long.parseLong(fields.getOrDefault(HORIZON, "0")))),
        new Origin(
            new NodeId(field(fields, "node")),
            field(fields, "directory"),
            HexFormat.fromHexDigitsToLong(field(fields, "incarnation")),
            Integer.parseInt(field(fields, "starts")),
            Boolean.parseBoolean(field(fields, NEEDS_REPAIR))),
        new RingInfo(
            Long.parseLong(field(fields, "epoch")),
            Integer.parseInt(field(fields, "partitions")),
            Long.parseLong(field(fields, "grace")),
            new FilledReplicas(FILLED.parse(body)),
            Boolean.parseBoolean(fields.get(CONSISTENT))),
        Long.parseLong(field(fields, "taken")),
        Optional.ofNullable(fields.get(RUN)).map(Long::parseLong).map(Instant::ofEpochMilli),
        BackupHistory.parse(fields),
        files);
  }

  private static Entry entry(String line) {
    String[] fields = line.split(" ", 3);
    if (fields.length != 3) throw new MalformedBytesException("a file without a name");
    return new Entry(fields[2], Long.parseLong(fields[1]), fields[0]);
  }

  private static String field(Map<String, String> fields, String name) {
    if (!fields.containsKey(name)) throw new MalformedBytesException("it has no " + name);
    return fields.get(name);
  }
}
