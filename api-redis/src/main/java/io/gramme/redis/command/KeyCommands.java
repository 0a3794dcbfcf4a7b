package io.gramme.redis.command;

import static io.gramme.cluster.access.Permission.DELETE;
import static io.gramme.cluster.access.Permission.GET;
import static io.gramme.cluster.access.Permission.PUT;
import static io.gramme.redis.command.ValueType.HASH;
import static io.gramme.redis.command.ValueType.SET;
import static io.gramme.redis.command.ValueType.ZSET;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import io.gramme.cluster.access.Permission;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The table of the commands that are a function of one key, or of each of their keys. */
public final class KeyCommands {

  /** Runs any command of the table whose keys are all that of the context. */
  public static final KeyCommand ALL = KeyCommands::apply;

  private static final Set<Permission> READS = Set.of(GET);
  private static final Set<Permission> WRITES = Set.of(PUT);
  private static final Set<Permission> BOTH = Sets.immutableEnumSet(GET, PUT);

  /** The commands that frameworks put into a block for several keys, to save round trips. */
  private static final Set<String> SEPARABLE =
      Set.of(
          ("get mget strlen exists type ttl pttl expiretime pexpiretime set setex psetex mset del"
                  + " unlink expire pexpire expireat pexpireat persist")
              .split(" "));

  private static final Set<String> TAKING = Set.of("setnx", "hsetnx", "getset");
  private static final Set<String> RELEASING =
      Set.of("del", "unlink", "getdel", "hdel", "srem", "zrem");

  private static final Set<String> WHOLE =
      Set.of(
          ("get mget set getset getdel getex incr decr incrby decrby hgetall hkeys hvals hscan"
                  + " smembers sscan")
              .split(" "));

  private static final Set<String> PIECEWISE =
      Set.of(
          ("hset hmset hsetnx hdel hincrby hexists hlen sadd srem sismember scard zadd zrem zscore"
                  + " zcard zcount zremrangebyscore zremrangebyrank append strlen")
              .split(" "));

  private static final Map<String, Row> ROWS = new HashMap<>();

  private interface Function {
    Step apply(Command command, KeyState key) throws CommandException;
  }

  private record Row(int arity, Set<Permission> needs, Function function) {}

  static {
    add("get", 2, READS, StringCommands::get);
    add("mget", -2, READS, StringCommands::getMany);
    add("strlen", 2, READS, StringCommands::length);
    add("set", -3, WRITES, StringCommands::set);
    add("mset", -3, WRITES, StringCommands::setMany);
    add("setex", 4, WRITES, (it, key) -> StringCommands.setExpiring(it, key, TimeForm.EX));
    add("psetex", 4, WRITES, (it, key) -> StringCommands.setExpiring(it, key, TimeForm.PX));
    add("setnx", 3, WRITES, StringCommands::setIfAbsent);
    add("getset", 3, BOTH, StringCommands::getAndSet);
    add("getdel", 2, Sets.immutableEnumSet(GET, DELETE), StringCommands::getAndDelete);
    add("getex", -2, READS, StringCommands::getAndExpire);
    add("append", 3, BOTH, StringCommands::append);
    add("incr", 2, BOTH, (it, key) -> StringCommands.add(key, 1));
    add("decr", 2, BOTH, (it, key) -> StringCommands.add(key, -1));
    add("incrby", 3, BOTH, (it, key) -> StringCommands.add(key, Decimal.parse(it.word(2))));
    add("decrby", 3, BOTH, StringCommands::decrementBy);

    add("del", -2, Set.of(DELETE), LifetimeCommands::delete);
    add("unlink", -2, Set.of(DELETE), LifetimeCommands::delete);
    add("exists", -2, READS, LifetimeCommands::exists);
    add("type", 2, READS, LifetimeCommands::type);
    add("persist", 2, WRITES, LifetimeCommands::persist);
    addTimes("expire", "ttl", TimeForm.EX);
    addTimes("pexpire", "pttl", TimeForm.PX);
    addTimes("expireat", "expiretime", TimeForm.EXAT);
    addTimes("pexpireat", "pexpiretime", TimeForm.PXAT);

    add("hset", -4, WRITES, EntryCommands::setFields);
    add(
        "hmset",
        -4,
        WRITES,
        (it, key) -> new Step(EntryCommands.setFields(it, key).value(), Reply.Status.OK));
    add("hsetnx", 4, WRITES, EntryCommands::setFieldIfAbsent);
    add("hget", 3, READS, EntryCommands::getField);
    add("hmget", -3, READS, EntryCommands::getFields);
    add("hgetall", 2, READS, EntryCommands::getAll);
    add("hdel", -3, WRITES, (it, key) -> EntryCommands.remove(it.from(2), key, HASH));
    add("hexists", 3, READS, (it, key) -> EntryCommands.contains(it, key, HASH));
    add("hlen", 2, READS, (it, key) -> EntryCommands.count(key, HASH));
    add("hkeys", 2, READS, (it, key) -> EntryCommands.parts(key, Entry::name));
    add("hvals", 2, READS, (it, key) -> EntryCommands.parts(key, Entry::value));
    add("hincrby", 4, BOTH, EntryCommands::incrementField);
    add("hscan", -3, READS, (it, key) -> EntryCommands.scan(it, key, HASH));
    add("sadd", -3, WRITES, EntryCommands::addMembers);
    add("srem", -3, WRITES, (it, key) -> EntryCommands.remove(it.from(2), key, SET));
    add("smembers", 2, READS, EntryCommands::members);
    add("sismember", 3, READS, (it, key) -> EntryCommands.contains(it, key, SET));
    add("scard", 2, READS, (it, key) -> EntryCommands.count(key, SET));
    add("sscan", -3, READS, (it, key) -> EntryCommands.scan(it, key, SET));

    add("zadd", -4, WRITES, SortedSetCommands::add);
    add("zrem", -3, WRITES, (it, key) -> EntryCommands.remove(it.from(2), key, ZSET));
    add("zscore", 3, READS, SortedSetCommands::score);
    add("zcard", 2, READS, (it, key) -> EntryCommands.count(key, ZSET));
    add("zcount", 4, READS, SortedSetCommands::count);
    add(
        "zremrangebyscore",
        4,
        WRITES,
        (it, key) -> SortedSetCommands.remove(MemberRange.byScore(it.word(2), it.word(3)), key));
    add(
        "zremrangebyrank",
        4,
        WRITES,
        (it, key) ->
            SortedSetCommands.remove(MemberRange.byRank(it.word(2), it.word(3), false), key));
    for (String name : List.of("zrange", "zrevrange", "zrangebyscore"))
      add(name, -4, READS, SortedSetCommands::range);
  }

  private KeyCommands() {}

  private static void add(String name, int arity, Set<Permission> needs, Function function) {
    ROWS.put(name, new Row(arity, needs, function));
  }

  private static void addTimes(String write, String read, TimeForm form) {
    add(write, -3, WRITES, (it, key) -> LifetimeCommands.expire(it, key, form));
    add(read, 2, READS, (it, key) -> LifetimeCommands.expiry(key, form));
  }

  /** Whether the table has a name in lower case. */
  public static boolean has(String name) {
    return ROWS.containsKey(name);
  }

  /** The permissions that a command of the table needs. */
  public static Set<Permission> needs(Command command) {
    String name = command.name();
    boolean doesBoth =
        name.equals("set") && SetOptions.hasOption(command, "get")
            || name.equals("getex") && command.size() > 2;
    return doesBoth ? BOTH : ROWS.get(name).needs();
  }

  /**
   * Whether a command may be in a block for several keys, which is atomic only for each of them.
   */
  public static boolean isSeparable(Command command) {
    String name = command.name();
    return SEPARABLE.contains(name)
        && !(name.equals("set")
            && Stream.of("nx", "xx", "get").anyMatch(it -> SetOptions.hasOption(command, it)));
  }

  /** Whether a command may change its keys. Any that the table lacks, such as a script, may. */
  public static boolean canWrite(Command command) {
    return !has(command.name()) || !needs(command).equals(READS);
  }

  /**
   * The bytes that a command reads beside its words and its reply. Most read only the entries that
   * they name.
   */
  public static long workBytes(Command command, Optional<Draft> value) {
    boolean readsAll = WHOLE.contains(command.name()) && needs(command).contains(GET);
    return readsAll ? value.map(Draft::bytes).orElse(0) : 0;
  }

  /** Whether a command uses a part of a value that can be large, and has a small reply. */
  public static boolean isPiecewise(Command command) {
    return PIECEWISE.contains(command.name());
  }

  /** Whether clients take locks with a command of the table. */
  public static boolean canTakeLock(Command command) {
    String name = command.name();
    return TAKING.contains(name) || name.equals("set") && SetOptions.hasOption(command, "nx");
  }

  /** Whether clients release locks with a command of the table. */
  public static boolean canReleaseLock(Command command) {
    return RELEASING.contains(command.name());
  }

  /**
   * A command of the table as one command for each of its keys, which is then its second word. The
   * list creates them when it is read.
   *
   * @throws CommandException if the number of words is wrong
   */
  public static List<Command> split(Command command) throws CommandException {
    String name = command.name();
    CommandException.requireArity(command, ROWS.get(name).arity());
    int each =
        switch (name) {
          case "del", "unlink", "exists", "mget" -> 1;
          case "mset" -> 2;
          default -> command.size() - 1;
        };
    if (each == command.size() - 1) return List.of(command);
    if ((command.size() - 1) % each != 0) throw CommandException.arity(name);
    return Lists.transform(
        Lists.partition(command.from(1), each),
        words -> new Command(Stream.concat(Stream.of(command.word(0)), words.stream()).toList()));
  }

  private static Step apply(Command command, Optional<Draft> value, KeyContext context) {
    try {
      Row row = ROWS.get(command.name());
      if (row == null) throw CommandException.of("unknown command '" + command.text(0) + "'");
      if (!context.permissions().containsAll(needs(command)))
        throw new CommandException(
            "NOPERM this user has no permissions to run the '" + command.name() + "' command");
      for (Command part : split(command))
        if (!part.word(1).equals(context.key()))
          throw CommandException.refused(
              Reason.SEVERAL_KEYS,
              "a script can use only its one key: nothing is atomic across keys");
      return row.function().apply(command, new KeyState(value, context));
    } catch (CommandException e) {
      return new Step(value, e.reply());
    }
  }
}
