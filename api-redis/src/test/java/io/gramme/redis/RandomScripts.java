package io.gramme.redis;

import static java.util.stream.Collectors.joining;

import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes valid scripts with every supported part of Lua. Most of them run to their end, because the
 * variables keep their types: {@code m} and {@code n} are numbers, {@code s} is a string, {@code t}
 * a list, and {@code v} anything. No number is NaN, whose sign depends on the processor.
 *
 * @param calls the source of the arguments of {@code redis.call}, as Lua
 */
record RandomScripts(Random random, Supplier<String> calls) {

  private static final int DEPTH = 3;

  /** A script that expects two arguments, of which the first is a number. */
  String next() {
    return "local m, n, s, t, v = 2, tonumber(ARGV[1]), ARGV[2], {1, 'b', 3.5}\n"
        + "local function f(a, b) m = m + 1 return a, b, m end -- a comment\n"
        + statements(DEPTH - 1)
        + "\nreturn "
        + (random.nextBoolean() ? "{tostring(n), m, s, t, v}" : any(DEPTH));
  }

  private String statements(int depth) {
    return Stream.generate(() -> statement(depth))
        .limit(random.nextInt(1, 4))
        .collect(joining(pick(";\n", "\n", " --[[ a\nb ]] ", "\r\n")));
  }

  private String statement(int depth) {
    return switch (random.nextInt(depth == 0 ? 8 : 13)) {
      case 0 -> pick("", "local ") + "n = " + number(DEPTH);
      case 1 -> pick("", "local ") + "s = " + text(DEPTH);
      case 2 -> "t[#t + 1] = " + text(1);
      case 3 -> "m, n = n, m";
      case 4 -> pick("v = ", "local u, v = ") + any(DEPTH);
      case 5 -> "v = redis.call(" + calls.get() + ")";
      case 6 -> "v = redis.pcall(" + calls.get() + ")";
      case 7 -> "t.x, v = v, t.x";
      case 8 -> "if %s then %s end".formatted(truth(DEPTH), statements(depth - 1));
      case 9 ->
          "if %s then return %s elseif %s then %s else %s end"
              .formatted(truth(2), any(1), any(1), statements(depth - 1), statements(depth - 1));
      case 10 ->
          "for n, v in ipairs(%s) do %s end"
              .formatted(pick("KEYS", "ARGV", "{1, 2, nil, 4}"), statements(depth - 1));
      case 11 ->
          "for n = %s do %s if %s then break end end"
              .formatted(pick("1, 3", "2, 1", "1, 0, -0.3"), statements(depth - 1), truth(1));
      default -> "do " + statements(depth - 1) + " end";
    };
  }

  private String any(int depth) {
    int less = depth - 1;
    return switch (random.nextInt(depth == 0 ? 4 : 11)) {
      case 0 -> pick("nil", "true", "false", "v", "v", "t", "t[2]", "t[9]", "t.x", "ARGV[3]");
      case 1 -> number(depth);
      case 2 -> text(depth);
      case 3 -> truth(depth);
      case 4 -> "{" + any(less) + pick(", ", "; ") + any(less) + pick("}", ",}", ", x = 1}");
      case 5 -> any(less) + pick(" and ", " or ") + any(less);
      case 6 -> "f(" + any(less) + pick(")", ", 1)", ", 1, 2)");
      case 7 -> pick("unpack(t)", "(unpack(t))", "unpack(ARGV, 2)", "unpack(t, 2, 5)");
      case 8 -> "tonumber(" + text(less) + ")";
      case 9 ->
          pick("{ok = s}", "{err = 'MINE x'}", "redis.status_reply('a')", "redis.error_reply('b')");
      default -> pick("v + 1", "#v", "v .. s", "v < 1", "v[1]", "-s");
    };
  }

  private String truth(int depth) {
    String order = pick(" < ", " <= ", " > ", " >= ", " == ", " ~= ");
    return switch (random.nextInt(depth == 0 ? 2 : 5)) {
      case 0 -> number(depth) + order + number(0);
      case 1 -> text(depth) + order + text(0);
      case 2 -> "not " + pick("v", "v == nil", "(" + any(depth - 1) + ")");
      case 3 -> "(" + any(depth - 1) + ")" + pick(" == ", " ~= ") + pick("v", "1", "'1'", "t");
      default -> truth(depth - 1) + pick(" and ", " or ") + truth(depth - 1);
    };
  }

  /** Zero is no literal, because Lua 5.1 merges the constants 0 and -0. */
  private String number(int depth) {
    int less = depth - 1;
    return switch (random.nextInt(depth == 0 ? 2 : 8)) {
      case 0 -> pick("1", "7", "0.1", ".5", "2.", "0x1F", "1e3", "3e-7", "123456789012345678");
      case 1 ->
          pick("m", "n", "#s", "#t", "#KEYS", "ARGV[1] + 1", "' 12 ' * 2", "2 ^ 3 ^ 2", "- m % 3");
      case 2, 3 -> number(less) + pick(" + ", " - ", " * ") + number(less);
      case 4 -> number(less) + pick(" / 3", " % 7", " % -2.5", " / 2 ^ -2");
      case 5 -> pick("(", "-(") + number(less) + " + m)";
      case 6 -> pick("math.floor(", "math.ceil(") + number(less) + ")";
      default -> pick("math.min(", "math.max(") + number(less) + ", " + number(less) + ")";
    };
  }

  private String text(int depth) {
    int less = depth - 1;
    return switch (random.nextInt(depth == 0 ? 2 : 5)) {
      case 0 -> pick("''", "'10'", "\"9\"", "'a\\tb\\n'", "'\\65\\255\\''", "[[\nx]]", "[=[]]]=]");
      case 1 -> pick("s", "KEYS[1]", "ARGV[2]", "type(v)", "tostring(not v)");
      case 2 -> text(less) + " .. " + text(less);
      case 3 -> text(less) + " .. " + number(less) + " ";
      default -> "tostring(" + number(less) + ")";
    };
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
