package io.gramme.redis.session;

import io.gramme.redis.command.CommandException;
import io.gramme.redis.resp.Command;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The commands of Redis that the port does not have, each with its reason. */
final class Refusals {

  private static final int MAX_ARGUMENTS_TEXT = 128;
  private static final Map<String, String> REASONS = new HashMap<>();

  static {
    add(
        "Gramme has no lists, streams or queues: a queue would be one hot value",
        "lpush rpush lpushx rpushx lpop rpop llen lrange lindex lset lrem ltrim linsert lpos lmove"
            + " lmpop rpoplpush blpop brpop blmove blmpop brpoplpush sort sort_ro xadd xread xreadgroup"
            + " xrange xrevrange xlen xdel xtrim xack xgroup xinfo xclaim xautoclaim xpending xsetid");
    add(
        "the nodes of Gramme pass no messages between clients",
        "subscribe unsubscribe psubscribe punsubscribe ssubscribe sunsubscribe publish spublish pubsub"
            + " monitor client|tracking client|caching config|set");
    add(
        "Gramme has no sorted sets, bits, floats or functions",
        "zadd zrem zcard zcount zscore zmscore zincrby zrank zrevrank zrange zrevrange zrangebyscore"
            + " zrevrangebyscore zrangebylex zremrangebyscore zremrangebyrank zremrangebylex zscan"
            + " zpopmin zpopmax bzpopmin bzpopmax zunionstore zinterstore geoadd geosearch setbit getbit"
            + " bitcount bitop bitpos bitfield pfadd pfcount pfmerge incrbyfloat hincrbyfloat function"
            + " fcall fcall_ro");
    add(
        "a script ends at its limits, and its text expires",
        "script|flush script|kill script|debug");
    add("Gramme has no WATCH: use a script, or SET with NX", "watch unwatch");
    add(
        "it needs a transaction across keys, which Gramme does not have",
        "msetnx renamenx smove copy move swapdb sunion sinter sdiff sintercard sunionstore sinterstore sdiffstore");
    add(
        "every node of Gramme serves every key: connect as to one Redis server",
        "cluster sentinel replicaof slaveof wait waitaof readonly readwrite asking failover sync psync role");
    add(
        "Gramme has its own commands for operators",
        "flushall save bgsave bgrewriteaof lastsave debug acl shutdown slowlog latency memory module");
  }

  private Refusals() {}

  private static void add(String reason, String names) {
    for (String name : names.split(" ")) REASONS.put(name, reason);
  }

  /** Redis' error, with the reason in place of the arguments if there is one. */
  static CommandException unknown(Command command) {
    String reason =
        REASONS.getOrDefault(command.name(), "with args beginning with: " + arguments(command));
    return CommandException.of("unknown command '" + command.text(0) + "', " + reason);
  }

  static CommandException unknownSubcommand(Command command) {
    String reason = REASONS.get(command.name() + "|" + command.option(1));
    return CommandException.of(
        reason == null
            ? "unknown subcommand '"
                + command.text(1)
                + "'. Try "
                + command.name().toUpperCase(Locale.ROOT)
                + " HELP."
            : "unknown command '" + command.text(0) + " " + command.text(1) + "', " + reason);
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
