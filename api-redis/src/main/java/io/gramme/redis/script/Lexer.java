package io.gramme.redis.script;

import io.gramme.redis.script.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a script into the words of Lua 5.1, in linear time. */
final class Lexer {

  private static final Set<String> KEYWORDS =
      Set.of(
          "and",
          "break",
          "do",
          "else",
          "elseif",
          "end",
          "false",
          "for",
          "function",
          "if",
          "in",
          "local",
          "nil",
          "not",
          "or",
          "repeat",
          "return",
          "then",
          "true",
          "until",
          "while");

  private static final Pattern SPACE = Pattern.compile("\\s++");
  private static final Pattern COMMENT = Pattern.compile("--");
  private static final Pattern REST_OF_LINE = Pattern.compile("[^\\r\\n]*+");
  private static final Pattern NEWLINE = Pattern.compile("\\r\\n|\\n\\r|\\r|\\n");
  private static final Pattern LONG_BRACKET = Pattern.compile("\\[=*+\\[");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
  private static final Pattern NUMBER = Pattern.compile("\\.?+\\d[\\d.]*+(?:[eE][+-]?+)?+\\w*+");
  private static final Pattern QUOTE = Pattern.compile("[\"']");
  private static final Pattern BYTE = Pattern.compile("\\d{1,3}");
  private static final Pattern SYMBOL = Pattern.compile("[=~<>]=|\\.{1,3}|.", Pattern.DOTALL);

  private static final String ESCAPES = "abfnrtv";
  private static final String ESCAPED = "\007\b\f\n\r\t\013";

  private final String text;
  private final Matcher matcher;
  private final List<Token> tokens = new ArrayList<>();
  private int position;
  private int line = 1;

  private Lexer(String text) {
    this.text = NEWLINE.matcher(text).replaceAll("\n");
    matcher = SPACE.matcher(this.text);
  }

  /** Returns the words of a text, and one of the kind {@code END}. */
  static List<Token> split(String text) {
    Lexer lexer = new Lexer(text);
    while (lexer.position < lexer.text.length()) lexer.readWord();
    lexer.add(Kind.END, "<eof>");
    return lexer.tokens;
  }

  private void readWord() {
    if (take(SPACE)) return;
    if (take(COMMENT)) {
      if (longString().isEmpty()) take(REST_OF_LINE);
    } else if (take(NAME))
      add(KEYWORDS.contains(matcher.group()) ? Kind.SYMBOL : Kind.NAME, matcher.group());
    else if (take(NUMBER)) add(Kind.NUMBER, matcher.group());
    else if (take(QUOTE)) add(Kind.STRING, quoted(matcher.group().charAt(0)));
    else {
      Optional<String> content = longString();
      if (content.isPresent()) add(Kind.STRING, content.get());
      else if (take(SYMBOL)) add(Kind.SYMBOL, matcher.group());
    }
  }

  private Optional<String> longString() {
    if (!take(LONG_BRACKET)) return Optional.empty();
    String closing = matcher.group().replace('[', ']');
    int end = text.indexOf(closing, position);
    if (end < 0) throw ScriptException.near(line, matcher.group(), "unfinished string or comment");
    String content = text.substring(position, end);
    advanceTo(end + closing.length());
    return Optional.of(content.startsWith("\n") ? content.substring(1) : content);
  }

  private String quoted(char quote) {
    StringBuilder content = new StringBuilder();
    for (char next = inString(content); next != quote; next = inString(content)) {
      if (next == '\n') throw unfinished(line - 1, content);
      content.append(next == '\\' ? escaped(content) : next);
    }
    return content.toString();
  }

  private char escaped(StringBuilder content) {
    if (take(BYTE)) {
      int code = Integer.parseInt(matcher.group());
      if (code > 255) throw ScriptException.near(line, "\\" + code, "escape sequence too large");
      return (char) code;
    }
    char next = inString(content);
    return ESCAPES.indexOf(next) < 0 ? next : ESCAPED.charAt(ESCAPES.indexOf(next));
  }

  private char inString(StringBuilder content) {
    if (position == text.length()) throw unfinished(line, content);
    advanceTo(position + 1);
    return text.charAt(position - 1);
  }

  private static ScriptException unfinished(int line, StringBuilder content) {
    return ScriptException.near(line, content.toString(), "unfinished string");
  }

  private boolean take(Pattern pattern) {
    if (!matcher.usePattern(pattern).region(position, text.length()).lookingAt()) return false;
    advanceTo(matcher.end());
    return true;
  }

  private void advanceTo(int end) {
    for (; position < end; position++) if (text.charAt(position) == '\n') line++;
  }

  private void add(Kind kind, String word) {
    tokens.add(new Token(kind, word, line));
  }
}
