package io.gramme.cli.setup;

import com.google.common.base.CharMatcher;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.gramme.config.TextFile;
import io.gramme.core.model.Excerpt;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a set-up file in JSON or HOCON, with the line of each field.
 *
 * <p>The parser lets a repeated field replace the first, reads other files and variables, and takes
 * typographic quotes for letters. A pass over the tokens rejects these before the parser begins.
 */
final class SetUpText {

  private static final int MAX_DEPTH = 32;
  private static final String QUOTES = "'“”„‟‘’‚«»";

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<comment>(?:#|//)[^\\n]*+)"
              + "|(?<quoted>\"\"\"(?s:.*?)\"{3,}+|\"(?:[^\"\\\\\\n]++|\\\\.)*+\")"
              + "|\\$\\{|\\+=|(?<![\\w./-])include(?![\\w.-]|/[^/])|(?s:.)");

  /** The start of a document, or a name whose fields follow without braces. */
  private static final Pattern YAML = Pattern.compile("(?m)^---|^[^#{}\\n]+:\\h*\\n\\h*[\\w\"'-]");

  /** An open object or list. */
  private record Level(List<String> path, boolean isList) {}

  private final TextFile file;
  private final String text;
  private final Map<List<String>, Integer> lines = new HashMap<>();
  private final Set<List<String>> objects = new HashSet<>();
  private final Deque<Level> levels = new ArrayDeque<>();
  private final StringBuilder name = new StringBuilder();

  /** The field whose value the pass is in; empty while it reads a name. */
  private Optional<List<String>> field = Optional.empty();

  private Optional<IllegalArgumentException> repetition = Optional.empty();
  private boolean awaitsValue;
  private int line = 1;

  /**
   * @throws IllegalArgumentException if the file is no text
   */
  SetUpText(TextFile file) {
    this.file = file;
    this.text = file.textWithReplacements();
  }

  /**
   * Returns the JSON values of the file. Used once.
   *
   * @throws IllegalArgumentException with the line of the first fault
   */
  Map<String, Object> parse() {
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      if (token.group("comment") == null) accept(token.group(), token.group("quoted") != null);
      line += CharMatcher.is('\n').countIn(token.group());
    }
    Map<String, Object> values = parsed();
    if (repetition.isPresent()) throw repetition.get();
    if (values.isEmpty() && objects.isEmpty())
      throw new IllegalArgumentException(file.name() + " is empty. Write {} to apply nothing.");
    return values;
  }

  /** A sentence with the line of a field, or else of the nearest one that contains it. */
  String at(List<String> path, String sentence) {
    for (int size = path.size(); size > 0; size--)
      if (lines.containsKey(path.subList(0, size)))
        return at(lines.get(path.subList(0, size)), sentence);
    return at(1, sentence);
  }

  private String at(int number, String sentence) {
    String end = sentence.endsWith("?") ? "" : ".";
    return file.name() + ", line " + number + ": " + sentence + end;
  }

  private Map<String, Object> parsed() {
    try {

      return ConfigFactory.parseString(text).root().unwrapped();
    } catch (ConfigException.WrongType e) {
      throw new IllegalArgumentException(at(lineOf(e), "the braces or brackets do not fit"), e);
    } catch (ConfigException e) {
      Matcher yaml = YAML.matcher(text);
      if (yaml.find())
        throw new IllegalArgumentException(
            at(
                1 + CharMatcher.is('\n').countIn(text.substring(0, yaml.start())),
                "this looks like YAML. Write JSON or HOCON, with braces: types { maps { datatype = map } }"),
            e);
      String reason = e.getMessage().replaceFirst("^String: (\\d+: )?", "");
      throw new IllegalArgumentException(
          at(lineOf(e), reason.replaceFirst(", or you may be able to rename the file[^)]*", "")),
          e);
    }
  }

  private static int lineOf(ConfigException e) {
    return e.origin() == null ? 1 : Math.max(1, e.origin().lineNumber());
  }

  private void accept(String token, boolean isQuoted) {
    objection(token, isQuoted)
        .ifPresent(reason -> {
          throw new IllegalArgumentException(at(line, reason));
        });
    switch (token) {
      case "{", "[" -> open(token.equals("["));
      case "}", "]" -> {
        levels.poll();
        endField();
      }
      case "," -> endField();
      case "\n" -> {
        if (field.isPresent() && !awaitsValue) endField();
      }
      case "=", ":" -> {
        if (readsName()) beginValue();
      }
      default -> {
        if (readsName()) name.append(token);
        else if (awaitsValue && !token.isBlank()) define(false);
      }
    }
  }

  private Optional<String> objection(String token, boolean isQuoted) {
    if (token.indexOf(TextFile.REPLACEMENT) >= 0)
      return Optional.of("the text is not UTF-8; save it as UTF-8");
    if (isQuoted) return Optional.empty();
    if (token.equals("`")) return Optional.of("remove the backticks");
    if (QUOTES.contains(token)) return Optional.of("write \" in place of " + token);
    if (Character.getType(token.codePointAt(0)) == Character.FORMAT)
      return Optional.of("remove the invisible character U+%04X".formatted(token.codePointAt(0)));
    return switch (token) {
      case "${", "+=" ->
          Optional.of(
              "a set-up has no substitutions. Write the value; secret_env names the variable of a secret");
      case "include" -> Optional.of("a set-up has no includes. Apply one file after the other");
      default -> Optional.empty();
    };
  }

  private boolean readsName() {
    return field.isEmpty() && (levels.isEmpty() || !levels.peek().isList());
  }

  private List<String> enclosing() {
    return levels.isEmpty() ? List.of() : levels.peek().path();
  }

  private void beginValue() {
    List<String> path = new ArrayList<>(enclosing());
    List<String> names = namesIn(name.toString());
    if (path.size() + names.size() > MAX_DEPTH) throw tooDeep();
    for (int i = 0; i < names.size(); i++) {
      if (i > 0) record(List.copyOf(path), true);
      path.add(names.get(i));
    }
    field = Optional.of(List.copyOf(path));
    awaitsValue = true;
  }

  /** A dot outside of quotes separates names. The parser reports a name that is invalid. */
  private List<String> namesIn(String key) {
    if (CharMatcher.is('.').countIn(key) > 32 * MAX_DEPTH) throw tooDeep();
    try {
      return key.isBlank() ? List.of() : ConfigUtil.splitPath(key.strip());
    } catch (ConfigException e) {
      return List.of(key);
    }
  }

  private void open(boolean isList) {
    if (levels.size() >= MAX_DEPTH) throw tooDeep();
    if (readsName()) beginValue();
    if (awaitsValue) define(!isList);
    // The objects of a list can have equal fields, so each gets a path of its own.
    List<String> path = field.orElseGet(() -> List.of("", String.valueOf(lines.size())));
    levels.push(new Level(path, isList));
    endField();
  }

  private IllegalArgumentException tooDeep() {
    return new IllegalArgumentException(at(line, "the fields are nested too deeply"));
  }

  private void define(boolean isObject) {
    record(field.orElseThrow(), isObject);
    awaitsValue = false;
  }

  /** Two objects with one name merge, and lose nothing. */
  private void record(List<String> path, boolean isObject) {
    Integer first = lines.putIfAbsent(path, line);
    if (first == null && isObject) objects.add(path);
    if (first == null || isObject && objects.contains(path)) return;
    if (repetition.isPresent() || path.isEmpty()) return;
    String sentence = new Excerpt(path.get(path.size() - 1)) + " stands in line " + first + " too";
    repetition = Optional.of(new IllegalArgumentException(at(line, sentence)));
  }

  private void endField() {
    field = Optional.empty();
    awaitsValue = false;
    name.setLength(0);
  }
}
