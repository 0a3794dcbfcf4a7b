package io.gramme.redis.script;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Reply;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The text of a script in Lua. It is compiled for each run, so that runs share no state. */
public record Script(Blob text) {

  /** To compile a byte takes far longer than to read it. */
  private static final int WORK_PER_TEXT_BYTE = 64;

  /**
   * The end of a run.
   *
   * @param isComplete whether the script has returned its reply, and has not failed
   */
  record Outcome(Reply reply, boolean isComplete, long workBytes) {}

  /** The SHA-1 of the text, in lower case. It is a name, and protects nothing. */
  public String digest() {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text.bytes()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }

  /** The error with the first line and word that cannot run; empty if the script compiles. */
  public Optional<Reply.Failure> problem() {
    try {
      compile();
      return Optional.empty();
    } catch (ScriptException e) {
      return Optional.of(e.whileCompiling());
    }
  }

  /** Runs the script within its {@link Budget}. The caller undoes the calls after a failure. */
  Outcome run(Blob key, List<Blob> arguments, Calls calls) {
    long textWork = (long) Math.min(text.size(), Budget.MAX_TEXT_BYTES) * WORK_PER_TEXT_BYTE;
    Statement body;
    try {
      body = compile();
    } catch (ScriptException e) {
      return new Outcome(e.whileCompiling(), false, textWork);
    }
    Budget budget = new Budget();
    Frame frame = new Frame(budget, calls);
    try {
      frame.declare(Frame.PREDEFINED.size(), List.of(table(List.of(key)), table(arguments)));
      body.run(frame);
      Reply reply = new Conversion(budget).toReply(Value.at(frame.results(), 0));
      return new Outcome(reply, true, textWork + budget.workBytes());
    } catch (ScriptException e) {
      return new Outcome(e.whileRunning(digest()), false, textWork + budget.workBytes());
    }
  }

  private Statement compile() {
    if (text.size() > Budget.MAX_TEXT_BYTES)
      throw ScriptException.at(1, "the script has more than " + Budget.MAX_TEXT_BYTES + " bytes");
    return StatementCompiler.compile(Conversion.text(text));
  }

  private static Table table(List<Blob> words) {
    return new Table(words.stream().<Value>map(it -> new Value.Text(Conversion.text(it))).toList());
  }
}
