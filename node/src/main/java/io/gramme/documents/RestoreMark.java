package io.gramme.documents;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How far a restore into this ring is: {@code GET /admin/restore/mark}. While it runs, the ring is
 * closed to clients, because they would take a key for missing that arrives later.
 *
 * @param backups identifies the set of backups; empty in the stage {@code NONE}
 */
public record RestoreMark(Stage stage, String backups) {

  private static final Pattern BACKUPS = Pattern.compile("[0-9a-f]{0,64}");

  public static final RestoreMark NONE = new RestoreMark(Stage.NONE, "");

  /** The parameter by which a batch of records names the backups of its restore. */
  public static final String PARAMETER = "restore";

  /** The value of that parameter for a restore that has set no mark. */
  public static final String UNMARKED = "unmarked";

  /** What a client of a closed ring is told. */
  public static final String CLOSED =
      "a restore into this ring has not ended; wait for it, or repeat restore --into if it has"
          + " stopped";

  /** The stages, in their order. */
  public enum Stage {
    NONE,
    /** The command checks that the ring is empty. It has sent no key. */
    CHECKING,
    /** All keys of the ring are from these backups. */
    SENDING,
    /** The ring has received all keys of these backups. */
    ENDED
  }

  public RestoreMark {
    if (!BACKUPS.matcher(backups).matches())
      throw new IllegalArgumentException("the id of the backups is malformed");
  }

  /** Reads a {@link #text}; empty if it is malformed. */
  public static Optional<RestoreMark> parse(String text) {
    return Stream.of(Stage.values())
        .filter(stage -> text.startsWith(prefix(stage)))
        .filter(stage -> BACKUPS.matcher(text.substring(prefix(stage).length())).matches())
        .map(stage -> new RestoreMark(stage, text.substring(prefix(stage).length())))
        .findAny();
  }

  private static String prefix(Stage stage) {
    return stage.name().toLowerCase(Locale.ROOT) + "-";
  }

  /** The form in the catalog and in queries. */
  public String text() {
    return prefix(stage) + backups;
  }

  /** Whether nodes refuse the requests of clients for keys. */
  public boolean closesRing() {
    return stage == Stage.CHECKING || stage == Stage.SENDING;
  }

  /**
   * Whether a node stores a batch of records. A run whose restore has ended, or was replaced, must
   * not send old versions to a ring that serves.
   *
   * @param restore the {@link #PARAMETER} of the batch; empty for an import or a mirror
   */
  public boolean admits(Optional<String> restore) {
    return restore
        .map(id -> id.equals(UNMARKED) || stage == Stage.SENDING && id.equals(backups))
        .orElse(!closesRing());
  }
}
