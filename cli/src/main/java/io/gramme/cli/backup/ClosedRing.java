package io.gramme.cli.backup;

import com.google.common.hash.Hashing;
import io.gramme.cli.copy.records.RecordSender;
import io.gramme.cli.copy.records.RingRetries;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.StoppedException;
import io.gramme.documents.Documents;
import io.gramme.documents.RestoreMark;
import io.gramme.documents.RestoreMark.Stage;
import io.gramme.service.backup.files.BackupManifest;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Closes a ring to clients for a restore, and opens it again, by its {@link RestoreMark}. The
 * methods throw {@link StoppedException} if the ring does not confirm a change. Not thread-safe.
 */
final class ClosedRing {

  private static final String PATH = "/admin/restore/mark";

  private final NodeSession session;
  private final RingRetries retries;
  private final RecordSender sender;
  private final String backups;
  private RestoreMark mark;
  private RestoreMark beforeClosing = RestoreMark.NONE;
  private boolean hasClosed;

  /** Reads the mark of the ring. A node of version 0.6.0 has none. */
  ClosedRing(
      NodeSession session,
      RingRetries retries,
      RecordSender sender,
      Collection<BackupManifest> all) {
    this.session = session;
    this.retries = retries;
    this.sender = sender;
    this.backups = idOf(all);
    NodeResponse response = send("GET", PATH);
    this.mark =
        response.status() == HttpStatus.SC_NOT_FOUND
            ? RestoreMark.NONE
            : markIn(response, "name its restore");
  }

  /** It does not depend on the folder, so the backups can move between two runs. */
  private static String idOf(Collection<BackupManifest> all) {
    String names =
        all.stream()
            .map(it -> it.origin().node() + " " + it.origin().directory() + " " + it.name())
            .sorted()
            .collect(Collectors.joining("\n"));
    return Hashing.sha256().hashString(names, StandardCharsets.UTF_8).toString();
  }

  /** Whether the restore of these backups is in a stage. */
  boolean isIn(Stage stage) {
    return mark.equals(new RestoreMark(stage, backups));
  }

  boolean isClosed() {
    return mark.closesRing();
  }

  /** Whether the ring is closed, and has received keys of other backups. */
  boolean waitsForOtherBackups() {
    return mark.stage() == Stage.SENDING && !isIn(Stage.SENDING);
  }

  /** After this, no member acknowledges a write of a client. */
  void close() {
    if (!mark.closesRing()) beforeClosing = mark;
    hasClosed = true;
    change(new RestoreMark(Stage.CHECKING, backups), "close the ring to clients");
  }

  /** Records that the closed ring has passed the checks, so that a later run needs none. */
  void beginSending() {
    if (isIn(Stage.CHECKING)) change(new RestoreMark(Stage.SENDING, backups), "begin the restore");
    sender.sendFor(backups);
  }

  /** Opens the ring after all keys have arrived. */
  void open() {
    if (mark.closesRing())
      change(new RestoreMark(Stage.ENDED, backups), "open the ring to clients");
  }

  /**
   * Opens a ring that has received no key since its checks began. A failed change can have taken
   * effect, so it does not trust the mark that it knows.
   */
  void giveUp() {
    if (hasClosed || mark.stage() == Stage.CHECKING)
      exchange(
          "PUT",
          pathOf(hasClosed ? new RestoreMark(Stage.CHECKING, backups) : mark, beforeClosing));
  }

  private void change(RestoreMark next, String what) {
    mark = markIn(send("PUT", pathOf(mark, next)), what);
  }

  private static String pathOf(RestoreMark from, RestoreMark to) {
    return PATH + "?from=" + from.text() + "&to=" + to.text();
  }

  private RestoreMark markIn(NodeResponse response, String what) {
    if (!response.isDone())
      throw StoppedException.of("The node at " + session.node() + " cannot " + what, response);
    return Documents.read(response.tree(), RestoreMark.class);
  }

  private NodeResponse send(String method, String path) {
    return retries.of(
        () -> exchange(method, path), it -> it.exit() == NodeResponse.Exit.UNREACHABLE, it -> it);
  }

  private NodeResponse exchange(String method, String path) {
    try {
      return NodeResponse.of(session.exchange(ObjectRequest.of(method, path)));
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }
}
