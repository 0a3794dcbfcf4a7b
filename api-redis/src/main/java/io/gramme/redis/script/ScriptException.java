package io.gramme.redis.script;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Reply;
import java.util.Optional;

/** The end of a script that cannot be compiled, or that fails. It never leaves this package. */
final class ScriptException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private static final int MAX_QUOTED_CHARACTERS = 40;

  private final int line;
  private final boolean isRefusal;

  private ScriptException(int line, String text, boolean isRefusal) {
    super(text, null, false, false);
    this.line = line;
    this.isRefusal = isRefusal;
  }

  /** An error of the language, or a limit. */
  static ScriptException at(int line, String problem) {
    return new ScriptException(line, "ERR user_script:" + line + ": " + problem, false);
  }

  /** The same error, for a script that Redis would continue. */
  ScriptException asRefusal() {
    return new ScriptException(line, getMessage(), true);
  }

  /** The error of a command that the script has called. */
  static ScriptException of(int line, Reply.Failure failure) {
    return new ScriptException(line, failure.text(), false);
  }

  /** An error of the compiler at a word of the script. */
  static ScriptException near(int line, String word, String problem) {
    String start = word.substring(0, Math.min(word.length(), MAX_QUOTED_CHARACTERS));
    return at(line, problem + " near '" + start + "'");
  }

  /** The reply for a script that cannot be compiled, in the form of Redis. */
  Reply.Failure whileCompiling() {
    String text = getMessage().replace('\r', ' ').replace('\n', ' ');
    return new Reply.Failure(
        text.replaceFirst(" ", " Error compiling script (new function): "),
        Optional.of(Reason.SCRIPT));
  }

  /** The reply for a script that has failed, in the form of Redis. */
  Reply.Failure whileRunning(String digest) {
    return new Reply.Failure(
        getMessage() + " script: " + digest + ", on @user_script:" + line + ".",
        isRefusal ? Optional.of(Reason.SCRIPT) : Optional.empty());
  }
}
