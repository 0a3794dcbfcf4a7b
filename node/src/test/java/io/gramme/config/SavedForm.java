package io.gramme.config;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The ways in which editors and shells save a text. */
public enum SavedForm {
  UNIX("", "\n", StandardCharsets.UTF_8),
  NOTEPAD("\uFEFF", "\r\n", StandardCharsets.UTF_8),
  OLD_MAC("", "\r", StandardCharsets.UTF_8),
  PASTED("\n", " \t\n\n  ", StandardCharsets.UTF_8),
  POWERSHELL("\uFEFF", "\r\n", StandardCharsets.UTF_16LE),
  BIG_ENDIAN("\uFEFF", "\n", StandardCharsets.UTF_16BE),
  UNMARKED("", "\n", StandardCharsets.UTF_16LE);

  private final String beginning;
  private final String lineEnd;
  private final Charset encoding;

  SavedForm(String beginning, String lineEnd, Charset encoding) {
    this.beginning = beginning;
    this.lineEnd = lineEnd;
    this.encoding = encoding;
  }

  /** The content of a file with this text. */
  public byte[] bytesOf(String text) {
    return (beginning + String.join(lineEnd, text.lines().toList()) + lineEnd).getBytes(encoding);
  }
}
