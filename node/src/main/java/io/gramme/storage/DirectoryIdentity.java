package io.gramme.storage;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The identity of a data directory, in one small file that is replaced as a whole. A crash
 * therefore cannot combine the clean flag of one start with the count of another.
 *
 * @param node the node that owns the directory
 * @param directory the id of this directory, which differs from earlier directories of the node; 0
 *     if an early version wrote the file
 * @param startCount the number of starts, from 1
 * @param incarnation the incarnation of the content, never 0
 * @param clean whether the database was flushed, synced and closed after its last write
 * @param suspect whether a read found damage
 * @param boot the boot id of the machine at the last start; unknown if an early version wrote the
 *     file
 */
public record DirectoryIdentity(
    NodeId node,
    long directory,
    int startCount,
    long incarnation,
    boolean clean,
    boolean suspect,
    BootId boot,
    DiskFormat format) {

  private static final String HORIZON = "horizon";

  public DirectoryIdentity {
    if (startCount < 1) throw new IllegalArgumentException("start count " + startCount);
    if (incarnation == 0) throw new IllegalArgumentException("incarnation 0");
  }

  DirectoryIdentity closedCleanly(long incarnation) {
    return new DirectoryIdentity(
        node, directory, startCount, incarnation, true, suspect, boot, format);
  }

  public DirectoryIdentity foundSuspect(long incarnation) {
    return new DirectoryIdentity(
        node, directory, startCount, incarnation, clean, true, boot, format);
  }

  DirectoryIdentity withoutSuspicion(long incarnation) {
    return new DirectoryIdentity(
        node, directory, startCount, incarnation, clean, false, boot, format);
  }

  DirectoryIdentity withIncarnation(long incarnation) {
    return new DirectoryIdentity(
        node, directory, startCount, incarnation, clean, suspect, boot, format);
  }

  DirectoryIdentity withFormat(DiskFormat other) {
    return new DirectoryIdentity(
        node, directory, startCount, incarnation, clean, suspect, boot, other);
  }

  public void writeTo(DurableFile file) throws IOException {
    String body =
        "format="
            + format.number()
            + "\nnode="
            + node
            + "\ndirectory="
            + HexFormat.of().toHexDigits(directory)
            + "\nstarts="
            + startCount
            + "\nincarnation="
            + HexFormat.of().toHexDigits(incarnation)
            + "\nclean="
            + clean
            + "\nsuspect="
            + suspect
            + "\nboot="
            + boot
            + (format.isLatest() ? "\n" + HORIZON + "=" + format.firstHorizon().packed() : "")
            + "\n";
    file.replace(body + "checksum=" + checksum(body) + "\n");
  }

  /**
   * Reads a file that {@link #writeTo} wrote.
   *
   * @throws DirectoryRefusedException if another format version wrote it, or it is damaged
   */
  public static DirectoryIdentity readFrom(DurableFile file) throws IOException {
    String text = file.text();
    try {
      Map<String, String> fields = fields(text);
      int format = Integer.parseInt(field(fields, "format"));
      if (format < DiskFormat.FIRST || format > DiskFormat.LATEST)
        throw new DirectoryRefusedException(
            file.path().toAbsolutePath().getParent()
                + " has the disk format "
                + format
                + "; this version supports only formats "
                + DiskFormat.FIRST
                + " to "
                + DiskFormat.LATEST
                + ". Use the version that wrote it.");
      String body = text.substring(0, Math.max(0, text.indexOf("checksum=")));
      if (!checksum(body).equals(field(fields, "checksum")))
        throw new MalformedBytesException("the checksum does not match");
      return new DirectoryIdentity(
          new NodeId(field(fields, "node")),
          HexFormat.fromHexDigitsToLong(fields.getOrDefault("directory", "0")),
          Integer.parseInt(field(fields, "starts")),
          HexFormat.fromHexDigitsToLong(field(fields, "incarnation")),
          Boolean.parseBoolean(field(fields, "clean")),
          Boolean.parseBoolean(field(fields, "suspect")),
          new BootId(fields.getOrDefault("boot", BootId.UNKNOWN.value())),
          DiskFormat.continuing(
              format, new HybridTime(Long.parseLong(fields.getOrDefault(HORIZON, "0")))));
    } catch (IllegalArgumentException | MalformedBytesException e) {
      throw new DirectoryRefusedException(
          file.path()
              + " is damaged ("
              + e.getMessage()
              + "). Give the node an empty data directory and replace it in the ring.");
    }
  }

  private static Map<String, String> fields(String text) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (String line : text.lines().toList()) {
      int equals = line.indexOf('=');
      if (equals < 0) throw new MalformedBytesException("a line without '='");
      fields.put(line.substring(0, equals), line.substring(equals + 1));
    }
    return fields;
  }

  private static String field(Map<String, String> fields, String name) {
    if (!fields.containsKey(name)) throw new MalformedBytesException("no " + name);
    return fields.get(name);
  }

  private static String checksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
