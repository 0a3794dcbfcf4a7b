package io.gramme.redis.command;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The commands of Redis 7.0 that the port does not have, each with its reason. A name with a bar is
 * a subcommand. The reason of a command also applies to all its subcommands.
 */
public final class Refusals {

  private static final int MAX_ARGUMENTS_TEXT = 128;
  private static final Map<String, String> REASONS = new HashMap<>();

  /** Clients try these when they connect, and a single Redis refuses them too. */
  private static final Set<String> OF_HANDSHAKES =
      Set.of("cluster", "sentinel", "readonly", "readwrite");

  static {
    add(
        "Gramme has no lists, streams or queues: a queue would be one hot value",
        "lpush rpush lpushx rpushx lpop rpop llen lrange lindex lset lrem ltrim linsert"
            + " lpos lmove lmpop rpoplpush blpop brpop blmove blmpop brpoplpush xadd xread"
            + " xreadgroup xrange xrevrange xlen xdel xtrim xack xgroup xinfo xclaim xautoclaim"
            + " xpending xsetid client|unblock");
    add(
        "the nodes of Gramme pass no messages between clients",
        "subscribe unsubscribe psubscribe punsubscribe ssubscribe sunsubscribe publish"
            + " spublish pubsub monitor client|tracking client|trackinginfo client|caching"
            + " client|getredir");
    add(
        "Gramme has only the commands of sorted sets for windows and semaphores, and no positions",
        "zlexcount zmscore zincrby zrank zrevrank zrangestore zrevrangebyscore zrangebylex"
            + " zrevrangebylex zremrangebylex zscan zrandmember zpopmin zpopmax"
            + " zmpop bzpopmin bzpopmax bzmpop zunion zinter zdiff zintercard zunionstore"
            + " zinterstore zdiffstore geoadd geodist geohash geopos georadius georadius_ro"
            + " georadiusbymember georadiusbymember_ro geosearch geosearchstore");
    add(
        "Gramme has no bits, floats or HyperLogLogs",
        "setbit getbit bitcount bitop bitpos bitfield bitfield_ro incrbyfloat hincrbyfloat"
            + " pfadd pfcount pfmerge pfdebug pfselftest");
    add(
        "Gramme reads and replaces a string as a whole: use GET, SET or APPEND",
        "getrange substr setrange");
    add(
        "Gramme has only the common commands of hashes and sets: use HGET, SISMEMBER or SMEMBERS",
        "hstrlen smismember sort sort_ro");
    add(
        "the commands of Gramme choose nothing at random: use SMEMBERS, HKEYS or SCAN",
        "spop srandmember hrandfield randomkey");
    add(
        "Gramme evicts nothing, and records neither the use nor the encoding of a key",
        "touch object");
    add(
        "Gramme does not have the format of Redis' dumps: use its own export and import",
        "dump restore restore-asking migrate");
    add(
        "Gramme has no modules, functions or read-only scripts: use EVAL or EVALSHA",
        "module function fcall fcall_ro eval_ro evalsha_ro");
    add("a script ends at its limits, and its text expires", "script|flush script|kill");
    add("Gramme has no debugger: an error of a script names its line", "script|debug");
    add("Gramme has no WATCH: use a script, or SET with NX", "watch");
    add(
        "it needs a transaction across keys, which Gramme does not have",
        "msetnx renamenx smove copy move swapdb lcs sunion sinter sdiff sintercard"
            + " sunionstore sinterstore sdiffstore");
    add(
        "every node of Gramme serves every key: connect as to one Redis server",
        "cluster sentinel replicaof slaveof replconf readonly readwrite asking failover"
            + " sync psync role command|getkeys command|getkeysandflags");
    add("Gramme replies to a write only after a majority has stored it", "wait waitaof");
    add(
        "Gramme replies to each command, and a client cannot list or control connections",
        "client|reply client|info client|list client|kill client|pause client|unpause"
            + " client|no-evict");
    add("Gramme has its own settings, and sends no notifications", "config|set config|rewrite");
    add(
        "Gramme has its own commands and metrics for operators",
        "flushall save bgsave bgrewriteaof lastsave debug acl shutdown slowlog latency"
            + " memory config|resetstat lolwut");
    add(
        "the page 'Redis clients' of Gramme's manual lists the commands",
        "client|help command|help config|help script|help");
  }

  private Refusals() {}

  private static void add(String reason, String names) {
    for (String name : names.split(" ")) REASONS.put(name, reason);
  }

  /** The name of a command for logs; empty unless this table or that of the keys has it. */
  public static Optional<String> knownName(Command command) {
    String name = command.name();
    if (command.size() > 1 && REASONS.containsKey(name + "|" + command.option(1)))
      return Optional.of(name + " " + command.option(1));
    return Optional.of(name).filter(it -> REASONS.containsKey(it) || KeyCommands.has(it));
  }

  /** The reason why a script cannot call a command that is no function of its key. */
  public static String inScript(Command command) {
    return REASONS.getOrDefault(command.name(), "a script calls only the commands for one key");
  }

  /** Redis' error, with the reason in place of the arguments if there is one. */
  public static CommandException unknown(Command command) {
    String reason =
        REASONS.getOrDefault(command.name(), "with args beginning with: " + arguments(command));
    String sentence = "unknown command '" + command.text(0) + "', " + reason;
    return OF_HANDSHAKES.contains(command.name())
        ? CommandException.of(sentence)
        : CommandException.refused(Reason.COMMAND, sentence);
  }

  /** The same for the second word of a command that the port has in part. */
  public static CommandException unknownSubcommand(Command command) {
    String reason = REASONS.get(command.name() + "|" + command.option(1));
    return reason == null
        ? CommandException.of(
            "unknown subcommand '"
                + command.text(1)
                + "'. Try "
                + command.name().toUpperCase(Locale.ROOT)
                + " HELP.")
        : CommandException.refused(
            Reason.COMMAND,
            "unknown command '" + command.text(0) + " " + command.text(1) + "', " + reason);
  }

  private static String arguments(Command command) {
    StringBuilder all = new StringBuilder();
    for (int i = 1; i < command.size() && all.length() < MAX_ARGUMENTS_TEXT; i++) {
      String word = command.text(i);
      int length = Math.min(word.length(), MAX_ARGUMENTS_TEXT - all.length());
      all.append('\'').append(word, 0, length).append("' ");
    }
    return all.toString();
  }
}
