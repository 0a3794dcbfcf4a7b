package io.gramme.cli.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The input and output of a command.
 *
 * @param out the writer for results
 * @param err the writer for errors, warnings and progress
 * @param raw the stream below {@code out}, for values byte by byte
 * @param in the standard input
 * @param screen which streams go to a terminal
 * @param pauses the way to wait, which is {@link #sleep} outside tests
 */
public record Console(
    PrintWriter out,
    PrintWriter err,
    OutputStream raw,
    InputStream in,
    Screen screen,
    Consumer<Duration> pauses) {

  private static final String HOME_AND_CLEAR = "\033[H\033[2J";
  private static final String CLEAR_LINE = "\r\033[K";

  /**
   * Which streams go to a terminal. A terminal shows progress, and text can be overwritten.
   *
   * @param ofOut whether {@code out} goes to a terminal
   * @param ofErr whether {@code err} goes to a terminal
   */
  public record Screen(boolean ofOut, boolean ofErr) {

    /** All streams go to files or pipes. */
    public static final Screen NONE = new Screen(false, false);

    /** Reads the launcher's list of terminals: {@code out}, {@code err}, both or none. */
    public static Screen parse(String terminals) {
      return new Screen(terminals.contains("out"), terminals.contains("err"));
    }
  }

  public Console(
      PrintWriter out, PrintWriter err, OutputStream raw, InputStream in, Screen screen) {
    this(out, err, raw, in, screen, Console::sleep);
  }

  /** Returns a console without input that discards its output. */
  public static Console silent() {
    PrintWriter discarded = new PrintWriter(OutputStream.nullOutputStream());
    return new Console(
        discarded,
        discarded,
        OutputStream.nullOutputStream(),
        InputStream.nullInputStream(),
        Screen.NONE);
  }

  public void line(String text) {
    out.println(text);
  }

  /** Prints JSON. */
  public void document(JsonNode tree) {
    tree.toPrettyString().lines().forEach(this::line);
  }

  /** Prints a line to the error stream. */
  public void errorLine(String text) {
    err.println(text);
  }

  /** Writes a value byte by byte, or as one escaped line if the output is a terminal. */
  public void value(byte[] bytes) {
    if (screen.ofOut()) {
      line(new String(bytes, StandardCharsets.UTF_8).replaceFirst("\\R\\z", ""));
      return;
    }
    try {
      out.flush();
      raw.write(bytes);
      raw.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Clears the terminal, if the output is one. */
  public void clear() {
    if (screen.ofOut()) out.print(HOME_AND_CLEAR);
  }

  /** Shows progress in place of the last progress text, if the error stream is a terminal. */
  public void progress(String text) {
    if (!screen.ofErr()) return;
    err.print(CLEAR_LINE + text);
    err.flush();
  }

  /** Returns a meter for the progress of an operation with a known end. */
  public ProgressMeter meter() {
    return new ProgressMeter(err, screen.ofErr(), System::nanoTime);
  }

  /** Removes the progress text. */
  public void endProgress() {
    progress("");
  }

  /**
   * Reads the whole input.
   *
   * @throws IllegalArgumentException if it has more than {@code maxBytes} bytes
   */
  byte[] input(int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes);
    if (bytes.length == maxBytes && in.read() >= 0)
      throw new IllegalArgumentException("the input has more than " + maxBytes + " bytes");
    return bytes;
  }

  /** Asks a question. The end of the input means no. */
  public boolean confirms(String question) {
    err.print(question + " (yes/no) ");
    err.flush();
    try {
      String answer =
          new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
      if (answer == null || !screen.ofErr()) err.println();
      return answer != null && answer.strip().matches("(?i)y|yes");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void pause(Duration time) {
    pauses.accept(time);
  }

  /** Waits for this time, or until the thread is interrupted. */
  public static void sleep(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
