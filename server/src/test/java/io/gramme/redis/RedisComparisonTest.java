package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.gramme.process.WholeNode;
import io.gramme.redis.RedisConnection.Frame;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The port returns the bytes that Redis 7.0 returns. {@link #differsAsIntended} lists the
 * exceptions, apart from three that {@link #agree} permits: the order of entries and keys, the
 * seconds between the two servers, and the words of an error of Lua.
 */
@Tag("ports")
class RedisComparisonTest {

  private static final int STEPS = Integer.getInteger("gramme.redis.steps", 2_000);
  private static final long SEED = Long.getLong("gramme.redis.seed", 1);
  private static final int TOLERANCE_SECONDS = 30;
  private static final int MAX_DIFFERENCES = 10;

  private static WholeNode node;
  @AutoClose private static RealRedis server;

  @AutoClose private final RedisConnection ours = node.connectRedis();
  @AutoClose private final RedisConnection theirs = server.connect();

  private final List<String> differences = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    server = new RealRedis(folder);
    node = RunningRedisServer.startNode(folder.resolve("node"));
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @BeforeEach
  void emptyBoth() {
    for (RedisConnection each : List.of(ours, theirs))
      assertThat(each.calls("SELECT 255", "FLUSHDB", "SELECT 0", "FLUSHDB")).containsOnly("+OK");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void repliesToRandomCommandsBlocksAndScriptsAsRedisDoes(int version) {
    for (RedisConnection each : List.of(ours, theirs))
      assertThat(each.call("HELLO " + version)).contains("proto, :" + version);
    RandomCommands commands = new RandomCommands(new Random(SEED * 10 + version));
    int scripts = 0;
    for (int step = 0; step < STEPS && differences.size() < MAX_DIFFERENCES; step++) {
      List<List<String>> next = commands.next();
      int known = differences.size();
      Frame reply = compare(next);
      // Redis keeps the writes of a script that fails.
      if (hasFailedScript(reply) || differences.size() > known) deleteKeys();
      else if (next.get(0).get(0).equals("eval")) scripts++;
    }
    assertThat(differences).as("-Dgramme.redis.seed=" + SEED).isEmpty();
    assertThat(scripts).as("scripts that ran to their end").isGreaterThan(STEPS / 20);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void repliesToCommandsForASortedSetAsRedisDoes(int version) {
    for (RedisConnection each : List.of(ours, theirs)) each.call("HELLO " + version);
    RandomCommands commands = new RandomCommands(new Random(SEED * 10 + version));
    for (int step = 0; step < STEPS && differences.size() < MAX_DIFFERENCES; step++)
      compare(List.of(commands.forSortedSet()));
    String script =
        "local t = redis.call('TIME') return {redis.replicate_commands(), #t, #t[1], type(t[2]),"
            + " table.maxn({1, nil, 3, [7] = 1}), redis.call('zrange', KEYS[1], 0, -1, 'withscores')}";
    compare(List.of(List.of("eval", script, "1", "k1"), List.of("unwatch")));
    assertThat(differences).as("-Dgramme.redis.seed=" + SEED).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-0",
        "-0.0",
        "0e-400",
        "1e-400",
        "1e-310",
        "1e400",
        "-1e400",
        "0x1p3",
        "0x.8",
        "0x0p9",
        "0x1p",
        "0x1p-2000",
        " 1",
        "1 ",
        " inf",
        " ",
        "",
        "(",
        "( 1",
        "1d"
      })
  void readsUnusualScoresAndBoundsAsRedisDoes(String number) {
    compare(
        List.of(
            List.of("zadd", "k1", "0", "zero", "1", "one", "8", "eight", "inf", "last"),
            List.of("zcount", "k1", number, "+inf"),
            List.of("zadd", "k1", number, "new"),
            List.of("zrange", "k1", "0", "-1", "withscores")));
    assertThat(differences).isEmpty();
  }

  @Test
  void appendsToListOfScriptAsRedisDoes() {
    String script =
        "local t = {} for i, v in ipairs(ARGV) do table.insert(t, v) end return {t, table.insert(t, #t)}";
    compare(List.of(List.of("eval", script, "1", "k1", "a", "b")));
    assertThat(differences).isEmpty();
  }

  @Test
  void readsLinesOfTextAsRedisDoes() {
    String lines = "set k \"a \\x41\\n\\\"\"\r\n get  k \necho 'it\\'s'\r\necho \"\"\r\nQUIT\r\n";
    assertThat(ours.sendBytes(lines).receive(5)).isEqualTo(theirs.sendBytes(lines).receive(5));
  }

  @Test
  void repliesToExactTimesAndDigestsAsRedisDoes() {
    String digest = theirs.call("SCRIPT LOAD return{KEYS[1],ARGV[1]}");
    String[] commands =
        """
        SET k 1 PXAT 4102444800499, EXPIRETIME k, PEXPIREAT k 4102444800500, EXPIRETIME k,
        INCR k, RENAME k l, PEXPIRETIME l, PEXPIREAT l 4102444800500 GT,
        PEXPIREAT l 4102444800500 LT, SCRIPT LOAD return{KEYS[1],ARGV[1]}, SCRIPT EXISTS # x,
        EVALSHA # 1 k a, MULTI, EVALSHA # 1 k b, EVALSHA x 1 k, MULTI, EXEC, EVAL x -1,
        EVAL x 2 k, EVAL x y, EVAL x, SCRIPT, SCRIPT LOAD, SCRIPT EXISTS, SCRIPT NONE,
        SCRIPT LOAD +, MULTI, RESET, EXEC, QUIT
        """
            .strip()
            .replace("#", digest)
            .split(",\\s+");
    assertThat(ours.calls(commands)).isEqualTo(theirs.calls(commands));
  }

  /** A served command has an effect, or misses its arguments. */
  @Test
  void servesEachCommandOfRedisOrRefusesItWithReason() {
    List<String> names =
        theirs.send("COMMAND LIST").receiveFrame().elements().stream()
            .map(it -> it.head().substring(it.head().indexOf('\n') + 1).replace('|', ' '))
            .toList();
    assertThat(names).contains("getrange", "client kill");
    for (String name : names)
      try (RedisConnection fresh = node.connectRedis()) {
        String reply = fresh.call(name);
        if (reply.contains("unknown subcommand") || reply.contains("with args beginning"))
          differences.add(reply);
      }
    assertThat(differences).isEmpty();
  }

  /** Each row has commands, and the start of the last reply here and in Redis. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SET  v                                       | -ERR a key has 1 to             | +OK
          SET k v EXAT 253402300800                    | -ERR invalid expire time        | +OK
          LPUSH k v                                    | -ERR unknown command 'LPUSH', G | :1
          WATCH k                                      | -ERR unknown command 'WATCH', G | +OK
          MULTI; INCR a; INCR b; EXEC                  | -EXECABORT                      | *[:1, :1]
          MULTI; SELECT 1                              | -ERR Command not allowed        | +QUEUED
          MULTI; MSET a 1 b                            | -ERR wrong number of arguments  | +QUEUED
          CONFIG GET maxmemory                         | *[]                             | *[maxmemory
          COMMAND GETKEYS GET k                        | -ERR unknown command 'COMMAND G | *[k]
          COMMAND COUNT                                | :0                              | :2
          CLIENT SETINFO lib-name x                    | +OK                             | -ERR unknown
          HELLO                                        | *[server, redis, version, 7.0.0 | *[server, redis, version, 7.0.1
          EVAL return(1) 0                             | -ERR a script has exactly one   | :1
          EVAL return(1) 2 a b                         | -ERR a script has exactly one   | :1
          MULTI; EVAL x -1                             | -ERR Number of keys             | +QUEUED
          EVAL return(redis.call('incr','b')) 1 a      | -ERR a script can use only its  | :1
          EVAL return(redis.call('ping')) 1 k          | -ERR Unknown Redis command      | +PONG
          EVAL redis.call('incr','k')return(#1) 1 k; GET k | nil                         | 1
          EVAL return(string.rep('a',2)) 1 k           | -ERR Error compiling script     | aa
          EVAL return(1)or(unknown) 1 k                | -ERR Error compiling script     | :1
          EVAL return(tonumber('inf')) 1 k             | nil                             | :
          EVAL return(tonumber('z',36)) 1 k            | -ERR user_script:1: Gramme      | :35
          EVAL return(table.insert({},1,2))or(1) 1 k   | -ERR user_script:1: Gramme      | :1
          EVAL return(#tostring({})>5) 1 k             | nil                             | :1
          EVAL return{double=1} 1 k                    | *[]                             | 1
          EVAL return{ok='a\\0b'} 1 k                 | +a                              | +a
          SCRIPT FLUSH                                 | -ERR unknown command 'SCRIPT FL | +OK
          """)
  void differsAsIntended(String commands, String here, String inRedis) {
    String[] all = commands.split("; ");
    String ourReply = ours.calls(all).get(all.length - 1);
    String theirReply = theirs.calls(all).get(all.length - 1);
    assertThat(ourReply).startsWith(here).isNotEqualTo(theirReply);
    assertThat(theirReply).startsWith(inRedis);
  }

  /** Sends a command or a block to both servers, and returns Redis' last reply. */
  private Frame compare(List<List<String>> commands) {
    Frame their = new Frame("", List.of());
    ours.sendWords(commands);
    theirs.sendWords(commands);
    for (List<String> command : commands) {
      Frame our = ours.receiveFrame();
      their = theirs.receiveFrame();
      boolean agree =
          command.get(0).equals("exec") && our.head().equals(their.head())
              ? agreeInBlock(commands, our.elements(), their.elements())
              : agree(command.get(0), our, their);
      if (!agree) differences.add("%n%s%n here: %s%nRedis: %s".formatted(commands, our, their));
    }
    return their;
  }

  private void deleteKeys() {
    for (RedisConnection each : List.of(ours, theirs))
      each.call("DEL " + String.join(" ", RandomCommands.KEYS));
  }

  private static boolean agreeInBlock(
      List<List<String>> block, List<Frame> our, List<Frame> their) {
    for (int i = 0; i < our.size(); i++)
      if (!agree(block.get(i + 1).get(0), our.get(i), their.get(i))) return false;
    return true;
  }

  private static boolean agree(String name, Frame our, Frame their) {
    if (RandomCommands.UNORDERED.contains(name))
      return sorted(name, our).equals(sorted(name, their));
    if (RandomCommands.TIMED.contains(name) && isAmount(our) && isAmount(their))
      return Math.abs(amount(our) - amount(their))
          <= TOLERANCE_SECONDS * (name.startsWith("p") ? 1_000 : 1);
    return our.equals(their) || (isLuaError(our) && isLuaError(their));
  }

  private static Frame sorted(String name, Frame reply) {
    List<Frame> elements = reply.elements();
    if (name.endsWith("scan") && elements.size() == 2) {
      Frame page = sorted(name.equals("hscan") ? "hgetall" : "keys", elements.get(1));
      return new Frame(reply.head(), List.of(elements.get(0), page));
    }
    return new Frame(
        reply.head(),
        Lists.partition(elements, name.equals("hgetall") ? 2 : 1).stream()
            .sorted(Comparator.comparing(List::toString))
            .flatMap(List::stream)
            .toList());
  }

  private static boolean isAmount(Frame reply) {
    return reply.head().matches(":\\d+");
  }

  private static long amount(Frame reply) {
    return Long.parseLong(reply.head().substring(1));
  }

  private static boolean isLuaError(Frame reply) {
    return reply.head().startsWith("-ERR user_script:");
  }

  private static boolean hasFailedScript(Frame reply) {
    return reply.head().contains(", on @user_script:")
        || reply.elements().stream().anyMatch(RedisComparisonTest::hasFailedScript);
  }
}
