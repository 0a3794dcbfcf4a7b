package io.gramme.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * A path as an operator has typed it. Quotes, {@code ~} and variables are ordinary characters for
 * the file system, so {@code '/data'} is a directory below the working directory.
 *
 * @param path absolute, or relative to the working directory
 */
public record TypedPath(Path path) {

  /** A form of a file name that no operator means literally, with the advice for it. */
  private record Mistake(Pattern name, String advice) {

    Mistake(String name, String advice) {
      this(Pattern.compile(name), advice);
    }
  }

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake(
              "^['\"`\\p{Pi}\\p{Pf}\u201A\u201E\u00B4]",
              "the quotes are part of the name: texts in a file have straight double quotes, and"
                  + " options and variables need none"),
          new Mistake("^~", "only a shell replaces ~: write the full path"),
          new Mistake(
              "^\\$[\\p{L}_]|\\$[{(]|\\$[A-Z_]{2}|%[A-Za-z_]+%|^%[A-Za-z]$|\\{\\{|^<.*>$",
              "the variable is not replaced: write the full path, or in a file ${NAME}\"/rest\""),
          new Mistake(
              ".:(\\\\|$)|^\\\\",
              "this is a URL or a path of Windows: write a path that begins with /"),
          new Mistake("^[\\p{Z}\\p{C}]", "the name begins with an invisible character: remove it"));

  /** The absolute path, without symbolic links as far as it exists. */
  public Path literal() {
    Path absolute = path.toAbsolutePath();
    Path existing = existingPart(absolute);
    try {
      return existing.toRealPath().resolve(existing.relativize(absolute));
    } catch (IOException e) {
      return absolute;
    }
  }

  private static Path existingPart(Path absolute) {
    Path part = absolute;
    while (!Files.exists(part) && part.getParent() != null) part = part.getParent();
    return part;
  }

  /**
   * The advice for the first name that looks like a mistake. Outside the working directory, it
   * trusts the directories that exist.
   */
  public Optional<String> mistake() {
    Path literal = literal();
    Path here = Path.of("").toAbsolutePath();
    boolean isHere = here.getParent() != null && literal.startsWith(here);
    Path names = (isHere ? here : existingPart(literal)).relativize(literal);
    return StreamSupport.stream(names.spliterator(), false)
        .flatMap(name -> MISTAKES.stream().filter(it -> it.name().matcher(name.toString()).find()))
        .map(Mistake::advice)
        .findFirst();
  }

  /** The reason against a new directory at this path; empty if it exists or looks intended. */
  public Optional<String> objection() {
    return Files.exists(path)
        ? Optional.empty()
        : mistake().map(advice -> "would be the directory " + literal() + "; " + advice);
  }
}
