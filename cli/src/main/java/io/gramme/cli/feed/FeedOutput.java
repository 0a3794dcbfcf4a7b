package io.gramme.cli.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.RawPage;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.StandardOutput;
import java.io.IOException;
import java.util.List;

/** The JSON Lines of a feed. A method throws a {@link StoppedException} if the output is closed. */
final class FeedOutput {

  private final Console console;
  private final boolean isEncoded;
  private long lines;
  private long linesBeforeList;
  private long syncedLines;

  /**
   * @param isEncoded whether all keys are percent-encoded, and not only those that are no UTF-8
   */
  FeedOutput(Console console, boolean isEncoded) {
    this.console = console;
    this.isEncoded = isEncoded;
  }

  /** Prints that the mirror is void, and that all keys follow. */
  void begin() {
    print(NodeSession.document().put("begin", true));
    linesBeforeList = lines;
  }

  /** Prints that all keys have been printed. */
  void listed() {
    print(NodeSession.document().put("listed", true).put("keys", lines - linesBeforeList));
  }

  /** Prints the result of a query as a change, so that a reader needs only one form of lines. */
  void listed(ObjectNode result) {
    ObjectNode change = NodeSession.document("key", "").put("deleted", false);
    change(change.setAll(result.remove(List.of("term", "status"))));
  }

  /** Prints a change, whose key is percent-encoded. */
  void change(ObjectNode change) {
    print(RawPage.shown(change, isEncoded));
  }

  private void print(ObjectNode line) {
    console.line(line.toString());
    lines++;
    if (!console.out().checkError()) return;
    throw StandardOutput.isPipe() ? new StoppedException(Exit.DONE, "") : unwritten("");
  }

  /** Makes the lines durable, if they go to a file. Each is flushed when it is printed. */
  void sync() {
    try {
      if (syncedLines < lines) StandardOutput.sync();
      syncedLines = lines;
    } catch (IOException e) {
      throw unwritten(": " + e.getMessage());
    }
  }

  private static StoppedException unwritten(String cause) {
    return new StoppedException(Exit.REFUSED, "The changes cannot be written" + cause + ".");
  }

  void note(String sentence) {
    console.errorLine(sentence);
  }

  /** Returns the result of a command that cannot continue. No other JSON may follow its lines. */
  NodeResponse ended(StoppedException cause) {
    int status = NodeResponse.printed(cause.exit()).status();
    return lines == 0 || cause.exit() == Exit.DONE
        ? NodeResponse.text(status, cause.getMessage())
        : NodeResponse.printed(status, cause.getMessage());
  }
}
