package io.gramme.redis;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes Redis commands for a few keys, some with wrong arguments. No reply depends on the moment
 * of its command, except for a lifetime: each has ended before it begins, or lasts for hours.
 */
record RandomCommands(Random random) {

  /** The commands whose replies have no defined order. */
  static final Set<String> UNORDERED =
      Set.of("hgetall", "hkeys", "hvals", "hscan", "smembers", "sscan", "keys", "scan");

  /** The commands whose replies depend on the clock. */
  static final Set<String> TIMED = Set.of("ttl", "pttl", "expiretime", "pexpiretime");

  /** A word in capitals stands for an argument. */
  private static final List<String> SEPARABLE =
      forms(
          """
          get K, strlen K, type K, exists K, mget K, del K, unlink K, persist K, mset K V,
          set K V, set K N, set K V LIFE, setex K S V, psetex K MS V, expire K S IF,
          pexpire K MS IF, expireat K AT IF, pexpireat K MSAT IF, ttl K, pttl K, expiretime K,
          pexpiretime K
          """);

  private static final List<String> ATOMIC =
      forms(
          """
          set K V HOW LIFE, set K N LIFE HOW HOW, set K V LIFE LIFE, setnx K V, getset K V, getdel K,
          getex K, getex K LIFE, getex K persist, append K V, incr K, decr K, incrby K N,
          decrby K N, hset K F V, hset K F N F V, hmset K F V F N, hsetnx K F V, hget K F,
          hmget K F F, hgetall K, hdel K F, hdel K F F F, hexists K F, hlen K, hkeys K, hvals K,
          hincrby K F N, hscan K 0 count 1000, hscan K 0 match GLOB count 1000, sadd K F,
          sadd K F F F, srem K F, srem K F F F, smembers K, sismember K F, scard K,
          sscan K 0 count 1000, sscan K 0 count 1000 match GLOB, zadd K SCORE F,
          zadd K SCORE F SCORE F SCORE F, zadd K ADD SCORE F SCORE F, zrem K F F, zscore K F,
          zcard K, zcount K BOUND BOUND, zremrangebyscore K BOUND BOUND,
          zremrangebyrank K RANK RANK, zrange K RANK RANK RANGE, zrevrange K RANK RANK RANGE,
          zrange K BOUND BOUND byscore RANGE, zrangebyscore K BOUND BOUND RANGE
          """);

  private static final List<String> FOR_SEVERAL_KEYS =
      forms("del K K, unlink K K K, exists K K K, mget K K K, mset K V K N, ping, echo V");

  private static final List<String> OUTSIDE_BLOCKS =
      forms(
          """
          rename K K, rename K K, keys GLOB, dbsize, scan 0 count 1000 match GLOB, ping V,
          scan 0 count 1000 type TYPE, select DB, client setname F, client getname, exec,
          discard, config get none, nothing V K, script exists DIGEST V, evalsha DIGEST 1 K
          """);

  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "V", List.of("", "a", "b c", "7", "1.5", "\377\r\n", "long ".repeat(30)),
          "F", List.of("f", "g", "1", "", "\0\200", "a*"),
          "N", forms("0, 1, 1, -3, 41, 9223372036854775807, -9223372036854775808, 01, +1, -0, x"),
          "HOW", forms("nx, xx, get, GET, Nx"),
          "IF", List.of("", "", "", "nx", "xx", "gt", "lt", "xx GT", "nx lt", "gt lt", "when"),
          "LIFE", forms("ex S, px MS, exat AT, pxat MSAT, keepttl, ex"),
          "GLOB", forms("*, k*, k?, ?, *1, k[1-2], k[^1], [fg], a\\*, k\\1, *\377, k[, **k*2"),
          "TYPE", forms("string, hash, set, zset, list"),
          "DB", forms("0, 0, 0, 0, 255, 256, -1, x"),
          "DIGEST", List.of("0".repeat(40), "short"));

  /** The arguments for sorted sets. Each is a form again. */
  private static final Map<String, List<String>> OF_SORTED_SETS =
      Map.of(
          "SCORE",
              forms("0, 1, 1, 2, -3, 0.1, 1e2, 1798770000123.25, 1e20, -1e-7, inf, -inf, +5, nan"),
          "BOUND", forms("-inf, -inf, +inf, +inf, 0, 1, (1, (0.1, 100, (inf, (, x"),
          "RANK", forms("0, 0, 0, 1, 2, -1, -1, -1, -2, 9, -9, x"),
          "ADD", forms("nx, xx, gt, lt, ch, ch, xx ch, GT ch, lt xx ch, nx xx, nx gt"),
          "RANGE",
              List.of(
                  "", "", "withscores", "WITHSCORES", "rev", "rev withscores", "limit RANK RANK"));

  static final List<String> KEYS = List.of("k1", "k2", "k\377");
  private static final long YEAR_2100_SECONDS = 4_102_444_800L;
  private static final int HOUR_SECONDS = 3_600;

  /** A command, or a block with its end. A script is the last command of its block. */
  List<List<String>> next() {
    String key = pick(KEYS);
    return switch (random.nextInt(20)) {
      case 0 ->
          block(Stream.generate(() -> words(pick(SEPARABLE, FOR_SEVERAL_KEYS), "")), List.of());
      case 1 -> block(Stream.generate(() -> atomic(key)), List.of());
      case 2 -> block(Stream.generate(() -> atomic(key)), List.of(script(key)));
      case 3, 4, 5, 6 -> List.of(script(key));
      case 7, 8, 9 -> List.of(words(pick(FOR_SEVERAL_KEYS, OUTSIDE_BLOCKS), ""));
      default -> List.of(atomic(key));
    };
  }

  /** A command for a sorted set. Among other commands, few would find one. */
  List<String> forSortedSet() {
    return words(pick(ATOMIC.stream().filter(it -> it.startsWith("z")).toList()), KEYS.get(0));
  }

  private List<List<String>> block(Stream<List<String>> commands, List<List<String>> last) {
    List<List<String>> block = new ArrayList<>(List.of(List.of("multi")));
    block.addAll(commands.limit(random.nextInt(5)).toList());
    block.addAll(last);
    block.add(List.of(random.nextInt(10) == 0 ? "discard" : "exec"));
    return block;
  }

  /** A command for one key. Some lack their last word, or have one too many. */
  private List<String> atomic(String key) {
    List<String> words = words(pick(SEPARABLE, ATOMIC), key);
    int damage = random.nextInt(30);
    if (damage == 0) words.remove(words.size() - 1);
    if (damage == 1 && !words.get(0).equals("mset")) words.add(key);
    return words;
  }

  private List<String> script(String key) {
    String text = new RandomScripts(random, () -> call(key)).next();
    return List.of("eval", text, "1", key, pick(forms("5, -2.5, 1e2")), pick(CHOICES.get("V")));
  }

  private String call(String key) {
    if (random.nextInt(5) == 0)
      return pick(List.of("'SET', KEYS[1], n", "'incrby', KEYS[1], m", "'hset', KEYS[1], s, v"));
    return Stream.generate(() -> atomic(key))
        .filter(it -> !UNORDERED.contains(it.get(0)) && !TIMED.contains(it.get(0)))
        .findFirst()
        .orElseThrow()
        .stream()
        .map(word -> word.chars().mapToObj(it -> "\\" + it).collect(joining("", "'", "'")))
        .collect(joining(", "));
  }

  /**
   * The words of a form.
   *
   * @param key the only key; empty for any
   */
  private List<String> words(String form, String key) {
    List<String> words = new ArrayList<>();
    for (String word : form.split(" ", -1)) {
      switch (word) {
        case "" -> {}
        case "K" -> words.add(key.isEmpty() ? pick(KEYS) : key);
        case "S" -> words.add(time(0, 1));
        case "MS" -> words.add(time(0, 1_000));
        case "AT" -> words.add(time(YEAR_2100_SECONDS, 1));
        case "MSAT" -> words.add(time(YEAR_2100_SECONDS, 1_000));
        case "SCORE", "BOUND", "RANK", "ADD", "RANGE" ->
            words.addAll(words(pick(OF_SORTED_SETS.get(word)), key));
        case "IF", "LIFE" -> words.addAll(words(pick(CHOICES.get(word)), key));
        default -> words.add(CHOICES.containsKey(word) ? pick(CHOICES.get(word)) : word);
      }
    }
    return words;
  }

  /** Two lifetimes are almost never so close that the clock decides their order. */
  private String time(long fromSeconds, int unitsPerSecond) {
    if (random.nextInt(8) == 0) return pick(forms("0, -1, 1.5, x"));
    return Long.toString((fromSeconds + random.nextInt(HOUR_SECONDS, 1 << 30)) * unitsPerSecond);
  }

  private String pick(List<String> some, List<String> others) {
    return pick(Stream.concat(some.stream(), others.stream()).toList());
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> forms(String text) {
    return List.of(text.strip().split(",\\s+"));
  }
}
