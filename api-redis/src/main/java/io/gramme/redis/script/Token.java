package io.gramme.redis.script;

/**
 * A word of a script.
 *
 * @param text for a string, its content without quotes and escapes
 */
record Token(Kind kind, String text, int line) {

  /** The classes of words. Keywords are symbols. */
  enum Kind {
    NAME,
    NUMBER,
    STRING,
    SYMBOL,
    END
  }

  boolean is(String symbol) {
    return kind == Kind.SYMBOL && text.equals(symbol);
  }

  ScriptException failure(String problem) {
    return ScriptException.near(line, text, problem);
  }
}
