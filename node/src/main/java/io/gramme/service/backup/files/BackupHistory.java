package io.gramme.service.backup.files;

import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import java.util.Map;
import java.util.Optional;

/**
 * The history to which a backup belongs, and its place among the reapings of that history.
 *
 * @param ring the identity in its journal; {@link RingIdentity#NONE} if the node had no ring
 * @param reapMark the mark that the node had stored before it copied its records. Backups of
 *     version 0.6.0 lack the agreed number
 * @param reapedMillis the time of the last reaping before that, in milliseconds since 1970, or 0
 */
public record BackupHistory(RingIdentity ring, ReapMark reapMark, long reapedMillis) {

  private static final String ROOT = "ring";
  private static final String FOUNDERS = "founders";
  private static final String MARK = "reap-mark";
  private static final String AGREED = "reap-mark-agreed";
  private static final String REAPED = "reaped";

  public BackupHistory {
    if (reapMark.stored() < 0 || reapMark.agreed() < 0 || reapedMillis < 0)
      throw new IllegalArgumentException("a negative number");
  }

  /** Reads the fields of a manifest; empty up to version 0.5.0. */
  static Optional<BackupHistory> parse(Map<String, String> fields) {
    return Optional.ofNullable(fields.get(ROOT))
        .map(root ->
            new BackupHistory(
                new RingIdentity(new RingId(root), fields.getOrDefault(FOUNDERS, "")),
                new ReapMark(
                    Long.parseLong(fields.get(MARK)),
                    Long.parseLong(fields.getOrDefault(AGREED, "0"))),
                Long.parseLong(fields.get(REAPED))));
  }

  /** The lines of a manifest. */
  String text() {
    return line(ROOT, ring.root().hex())
        + line(FOUNDERS, ring.founders())
        + line(MARK, reapMark.stored())
        + line(AGREED, reapMark.agreed())
        + line(REAPED, reapedMillis);
  }

  private static String line(String name, Object value) {
    return name + "=" + value + "\n";
  }
}
