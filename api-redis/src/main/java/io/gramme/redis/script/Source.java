package io.gramme.redis.script;

import io.gramme.redis.script.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The position of the compiler in a script: the next word, the nesting and the visible locals. */
final class Source {

  /** As in Lua. It bounds the time to find a variable. */
  private static final int MAX_LOCALS = 200;

  private static final Set<String> UNSUPPORTED = Set.of("while", "repeat", "function", ":", "...");

  private final List<Token> tokens;
  private final List<String> locals = new ArrayList<>(Frame.PREDEFINED);
  private int position;
  private int nesting;

  Source(String text) {
    tokens = Lexer.split(text);
  }

  Token peek() {
    return peek(0);
  }

  Token peek(int ahead) {
    return tokens.get(Math.min(position + ahead, tokens.size() - 1));
  }

  Token next() {
    position++;
    return peek(-1);
  }

  /** Consumes the next word if it is this symbol. */
  boolean take(String symbol) {
    if (!peek().is(symbol)) return false;
    position++;
    return true;
  }

  void expect(String symbol) {
    if (!take(symbol)) throw unexpected("'" + symbol + "' expected");
  }

  String name() {
    if (peek().kind() != Kind.NAME) throw unexpected("a name expected");
    return next().text();
  }

  /** One or more parts, with commas between them. */
  <T> List<T> list(Supplier<T> part) {
    List<T> parts = new ArrayList<>();
    do parts.add(part.get());
    while (take(","));
    return parts;
  }

  /** The error at the next word. */
  ScriptException unexpected(String problem) {
    boolean isLua = UNSUPPORTED.stream().anyMatch(peek()::is);
    return peek().failure(isLua ? "Gramme does not support this part of Lua" : problem);
  }

  /** Compiles a part one level deeper, and ends its locals. Each recursion passes through here. */
  <T> T nested(Supplier<T> part) {
    if (++nesting > Budget.MAX_NESTING) throw peek().failure(Budget.TOO_DEEP);
    int visible = locals.size();
    T compiled = part.get();
    locals.subList(visible, locals.size()).clear();
    nesting--;
    return compiled;
  }

  int nesting() {
    return nesting;
  }

  void declare(List<String> names) {
    locals.addAll(names);
    if (locals.size() > MAX_LOCALS + Frame.PREDEFINED.size())
      throw peek().failure("the script has more than " + MAX_LOCALS + " local variables");
  }

  /** The number of visible locals that were declared after this one; -1 if it is no local. */
  int distance(String name) {
    int index = locals.lastIndexOf(name);
    return index < 0 ? -1 : locals.size() - 1 - index;
  }
}
