package io.gramme.cli.copy.lines;

import java.util.List;

/**
 * Finds the place of a text after which no line has properties, without parsing it. The search for
 * the types of an export ends there. Not thread-safe.
 */
public final class LastProperties {

  /** The name of the field, and the escapes that its letters can have in JSON. */
  private static final List<String> SIGNS =
      List.of('"' + ExportLines.PROPS + '"', "\\u006", "\\u007");

  private static final int OVERLAP = SIGNS.get(0).length() - 1;

  private String tail = "";
  private long characters;
  private long end;

  /** Adds the next part of the text. */
  public void add(String part) {
    String text = tail + part;
    characters += part.length();
    if (SIGNS.stream().anyMatch(text::contains)) end = characters;
    tail = text.substring(Math.max(0, text.length() - OVERLAP));
  }

  /** Whether a line with properties may follow this number of characters. */
  boolean mayFollow(long offset) {
    return offset < end;
  }
}
