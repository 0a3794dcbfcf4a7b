package io.gramme.redis.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The language and its limits. The comparison with Redis covers the meaning of far more scripts.
 */
class ScriptTest {

  private static final String STEPS = "more than 10000 steps";
  private static final String BYTES = "more than 4194304 bytes";
  private static final String NESTING = "deeper than 32 levels";

  /** Makes {@code s} a string of 1 MiB, for 2 MiB of the budget. */
  private static final String LARGE = "local s = '1' for i = 1, 20 do s = s .. s end ";

  /** A key of 64 KiB, whose commands return their last word. */
  private static final class Echo implements Calls {

    @Override
    public Reply call(Command command) {
      return new Reply.Bulk(command.word(command.size() - 1));
    }

    @Override
    public long workBytes(Command command) {
      return 64 * 1024;
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          return 1 + 2 * 3 - 2 ^ 3 ^ 2 / -4 .. ''                                  | 135
          return -7 % 3 .. ' ' .. 1 / 3 .. ' ' .. 1e15                             | 2 0.33333333333333 1e+15
          return ARGV[1] + ' 0x10 ' .. KEYS[1] .. #ARGV                            | 21k2
          return tostring('10' < '9' and 9 < 10 and 1 ~= '1' and not nil)          | true
          return false or nil and #nil or 'last'                                   | last
          local a, b, c = 1, 2 a, b = b, a return a .. b .. type(c)                | 21nil
          local a = 'outer' do local a = 'inner' end return a                      | outer
          if nil then return 'a' elseif 0 then return 'b' else return 'c' end      | b
          local s = '' for i, v in ipairs({7, 8, nil, 9}) do s = s .. i .. v end return s | 1728
          for i = 9, 1, -2 do for j = 1, 9 do break end if i < 6 then return i .. '' end end | 5
          local n = 0 local function up(by) n = n + by end up(2) up(3) return n .. '' | 5
          local t = {x = 'a'} t[2] = 'c' t[1] = 'b' return t.x .. t[#t]            | ac
          return math.max(unpack({1, 9, 3})) .. math.floor(-1.5) .. math.ceil(1.2) | 9-22
          local t = {'a'} table.insert(t, 'b') table.insert(t, nil) return t[2] .. #t | b2
          return tostring(tonumber('1x')) .. math.min(2, '1')                      | nil1
          return '\\65\\'' .. [==[]]]==] --[[ a ]] .. "b" -- c                     | A']]b
          return redis.pcall('echo', 'a').err or 'none'                            | none
          return redis.call('echo', 0.1)                                           | 0.10000000000000001
          """)
  void computesAsLuaDoes(String script, String result) {
    assertThat(run(script)).isEqualTo(Reply.text(result));
  }

  @Test
  void convertsResultAsRedisDoes() {
    assertThat(run("return {-2.9, true, false, {ok = 'a\\nb'}, {err = 'X y'}, nil, 1}"))
        .isEqualTo(
            new Reply.Array(
                List.of(
                    Reply.of(-2),
                    Reply.of(1),
                    Reply.Nil.NIL,
                    new Reply.Status("a b"),
                    new Reply.Failure("X y"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          while true do end                     | while
          return function() end                 | function
          return ('a'):rep(9)                   | :
          if false then cjson.encode(1) end     | cjson.encode
          return os.getenv('HOME')              | os.getenv
          loadstring('return 1')                | loadstring
          total = 1                             | total
          for k in pairs({}) do end             | pairs
          return 1x                             | 1x
          return 'open                          | open
          return 1 +                            | <eof>
          break                                 | break
          """)
  void rejectsScriptWithLineAndWordBeforeItRuns(String line, String word) {
    assertThat(new Script(Blob.utf8("--[[\r\n]]\n" + line)).problem().orElseThrow().text())
        .startsWith("ERR Error compiling script (new function): user_script:3: ")
        .endsWith("near '" + word + "'");
  }

  @Test
  void rejectsBytecode() {
    assertFails("\033LuaQ\0\1\4", "unexpected symbol");
  }

  @Test
  void namesLineOfAnErrorWhileItRuns() {
    assertFails("local a\n\nreturn a + 1", "user_script:3: attempt to perform arithmetic on a nil");
  }

  @Test
  void acceptsTextUpToItsLimit() {
    assertThat(run(" ".repeat(Budget.MAX_TEXT_BYTES))).isEqualTo(Reply.Nil.NIL);
    assertFails(" ".repeat(Budget.MAX_TEXT_BYTES + 1), "more than 16384 bytes");
  }

  @Test
  void endsLoopsAtTheLimitOfSteps() {
    assertThat(run("for i = 1, 9990 do end")).isEqualTo(Reply.Nil.NIL);
    assertFails("for i = 1, 10000 do end", STEPS);
    assertFails("local t = {1} for i in ipairs(t) do t[i + 1] = i end", STEPS);
  }

  @Test
  void countsStepsForTheBytesThatItTouches() {
    assertFails(LARGE + "for i = 1, 10 do local same = s == s end", STEPS);
    assertFails(LARGE + "for i = 1, 10 do local found = KEYS[s] end", STEPS);
    assertFails(LARGE + "return s + 1", STEPS);
    assertFails("for i = 1, 160 do redis.pcall('strlen') end", STEPS);
  }

  @Test
  void endsAtTheLimitOfCreatedBytes() {
    assertThat(run(LARGE + "return #s")).isEqualTo(Reply.of(1 << 20));
    assertFails(LARGE + "return #(s .. s)", BYTES);
    assertFails(LARGE + "return {s, s}", BYTES);
    assertFails(LARGE + "redis.pcall(s, s, '')", BYTES);
    assertFails("return unpack({}, -1e99, 1e99)", BYTES);
    assertFails("local t = {} for i = 1, 30 do t = {t, t} end return t", BYTES);
  }

  @Test
  void rejectsDeepNestingOfEachKind() {
    for (String level : List.of("(", "{", "not ", "2^", "ARGV[", "type("))
      assertFails("return " + level.repeat(2_000), NESTING);
    for (String suffix : List.of(".a", "[1]", "()"))
      assertFails("return ARGV" + suffix.repeat(2_000), NESTING);
    for (String block : List.of("do ", "if 1 then ", "local function f() "))
      assertFails(block.repeat(800), NESTING);
    assertFails("local function f() f() end f()", NESTING);
    assertFails("local t = {} t[1] = t return t", NESTING);
    assertFails("local a ".repeat(201), "more than 200 local variables");
  }

  @Test
  void needsLittleStackForLongAndDeepScripts() throws InterruptedException, ExecutionException {
    FutureTask<List<Reply>> replies =
        new FutureTask<>(() ->
            List.of(
                run("return 0" + "+1".repeat(4_000)),
                run("return #(''" + "..'a'".repeat(2_000) + ")"),
                run("if nil then " + "elseif nil then ".repeat(1_000) + "end return 1"),
                run("return #" + "{".repeat(29) + "}".repeat(29))));
    new Thread(null, replies, "small stack", 256 * 1024).start();
    assertThat(replies.get())
        .containsExactly(Reply.of(4_000), Reply.of(2_000), Reply.of(1), Reply.of(1));
  }

  private static void assertFails(String script, String problem) {
    assertThat(run(script))
        .isInstanceOfSatisfying(Reply.Failure.class, it -> assertThat(it.text()).contains(problem));
  }

  private static Reply run(String script) {
    return new Script(Conversion.bytes(script))
        .run(Blob.utf8("k"), List.of(Blob.utf8("5"), Blob.utf8("x")), new Echo())
        .reply();
  }
}
