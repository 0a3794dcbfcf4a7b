package io.gramme.cli.session;

import io.gramme.cli.terminal.ArgumentText;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.LocalFile;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The name of a user with its secret or password.
 *
 * @param name the name
 * @param secret the secret
 */
public record Credentials(String name, String secret) {

  /**
   * Reads the secret of a user from a file, or else from the terminal. It is never an argument,
   * because other users of this host can read the arguments of a process.
   */
  public static Credentials read(String name, Optional<String> file) {
    if (file.isPresent())
      return new Credentials(name, LocalFile.secretIn(file.get(), ofThisProcess()));
    // The JDK has no console if a stream goes to a file.
    java.io.Console terminal = System.console();
    char[] typed = terminal == null ? null : terminal.readPassword("Secret of %s: ", name);
    if (typed == null)
      throw new IllegalArgumentException(
          "--user needs --secret-file FILE, because there is no terminal to ask for the secret");
    String secret = new String(typed);
    Optional<String> objection = ArgumentText.OF_THIS_PROCESS.objection("the secret", secret);
    if (objection.isPresent()) throw new IllegalArgumentException(objection.get());
    return new Credentials(name, secret);
  }

  /** The standard input for a secret, and the error stream for warnings. */
  private static Console ofThisProcess() {
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    return new Console(err, err, System.err, System.in, Console.Screen.NONE);
  }

  /** Returns the value of the header {@code Authorization}. */
  String header() {
    byte[] pair = (name + ":" + secret).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(pair);
  }

  /** Returns a text without the secret. */
  @Override
  public String toString() {
    return name;
  }
}
