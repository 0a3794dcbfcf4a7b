package io.gramme.redis.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.resp.Version;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCommandsTest {

  private static final long NOW = 1_000_000;

  private Optional<Value> value = Optional.empty();
  private Lifetime lifetime = Lifetime.ENDLESS;
  private Set<Permission> permissions = EnumSet.allOf(Permission.class);

  /** The reply in RESP3, with a space in place of each line end. */
  private String run(String words) {
    var context = new KeyContext(Blob.utf8("k"), ChangeTime.at(NOW), permissions, lifetime, 30);
    KeyCommand.Step step =
        KeyCommands.ALL.apply(Command.of(words.split(" ")), value.map(Draft::of), context);
    Optional<Value> after = step.value().map(Draft::toValue);
    if (step.reply() instanceof Reply.Failure) assertThat(after).isEqualTo(value);
    value = after;
    return Blob.wrap(Version.RESP3.encode(step.reply())).text().replace("\r\n", " ").strip();
  }

  /** Each history has commands, and after {@code >} the start of a reply. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET k>_; SET k a>+OK; get k>$1 a; STRLEN k>:1; APPEND k bc>:3; GETDEL k>$3 abc; EXISTS k>:0",
        "SET k a XX>_; SET k a NX>+OK; SET k b NX GET>$1 a; SET k c XX GET>$1 a; SETNX k d>:0; GET k>$1 c",
        "SET k a EX 10; SET k b KEEPTTL; PTTL k>:10000; INCR k>-ERR value is not; GETSET k 1>$1 b; TTL k>:-1",
        "SET k a NX XX>-ERR syntax; SET k a EX 1 PX 1>-ERR syntax; SET k a EX>-ERR syntax; SET k a PERSIST>-ERR syntax",
        "SET k a EX 0>-ERR invalid expire time in 'set'; SETEX k -1 a>-ERR invalid expire time in 'setex'",
        "SET k a; EXPIRE k 9223372036854775807>-ERR invalid expire; SET k b PXAT 1000000>+OK; TTL k>:-2",
        "PSETEX k 1500 a; TTL k>:2; EXPIRETIME k>:1002; GETEX k EX 5>$1 a; PEXPIRETIME k>:1005000; GETEX k PERSIST; TTL k>:-1",
        "EXPIRE k 5>:0; SET k a; EXPIRE k 5 XX>:0; EXPIRE k 5 GT>:0; EXPIRE k 5 LT>:1; EXPIRE k 9 NX>:0",
        "SET k a EX 5; EXPIRE k 5 GT>:0; EXPIRE k 5 LT>:0; EXPIRE k 1>:1; PERSIST k>:1; PERSIST k>:0; EXPIRE k -1>:1; GET k>_",
        "EXPIRE k 1 NX GT>-ERR NX and XX; EXPIRE k 1 GT LT>-ERR GT and LT; EXPIRE k 1 zz>-ERR Unsupported option zz",
        "INCR k>:1; EXPIRE k 7; DECRBY k 3>:-2; DECR k>:-3; TTL k>:7; INCRBY k +1>-ERR value; INCRBY k 01>-ERR value",
        "SET k 9223372036854775807; INCR k>-ERR increment or decrement would; DECRBY k -9223372036854775808>-ERR decrement would",
        "HSET k b 1 a 2 b 3>:2; HGETALL k>%2 $1 a $1 2 $1 b $1 3; HMGET k b c>*2 $1 3 _; HSETNX k a 9>:0; HINCRBY k a 5>:7",
        "HMSET k a x>+OK; HINCRBY k a 1>-ERR hash value; HKEYS k>*1 $1 a; HVALS k>*1 $1 x; HLEN k>:1; HDEL k a a b>:1; TYPE k>+none",
        "HSET k a 1 b>-ERR wrong number of arguments for 'hset'; GET>-ERR wrong number; GET j>-ERR a script can use only",
        "SADD k b a b>:2; SMEMBERS k>~2 $1 a $1 b; SSCAN k 0 MATCH b*>*2 $1 0 *1 $1 b; SISMEMBER k a>:1; SREM k a c>:1; SCARD k>:1",
        "SADD k a; TYPE k>+set; GET k>-WRONGTYPE; HGET k a>-WRONGTYPE; SET k a GET>-WRONGTYPE; MGET k>*1 _; SET k a>+OK",
        "ZADD k 2 a 0.1 b>:2; ZRANGE k 0 0 WITHSCORES>*1 *2 $1 b ,0.10000000000000001; ZREMRANGEBYSCORE k (0.1 +inf>:1; TYPE k>+zset",
        "HSET k a 1; HSCAN k x>-ERR invalid cursor; HSCAN k 0 COUNT 0>-ERR syntax; HSCAN k 0 COUNT 1>*2 $1 0 *2 $1 a $1 1",
        "SET k 123456789012345678901234567890>+OK; APPEND k 1>-ERR a string, or a whole hash or set, has at most 30"
      })
  void repliesAsRedis(String history) {
    for (String step : history.split("; ", -1)) {
      String[] parts = (step + ">").split(">", -1);
      assertThat(run(parts[0])).as(step).startsWith(parts[1]);
    }
  }

  @Test
  void givesTheLifetimeOfTheBucketToKeysThatAreCreatedOrReplaced() {
    lifetime = new Lifetime(60);
    run("INCR k");
    run("PERSIST k");
    run("INCR k");
    assertThat(value.map(Value::expiry)).contains(Expiry.NEVER);
    run("SET k 1");
    assertThat(run("TTL k")).isEqualTo(":60");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INCR k",
        "HSET k a b",
        "SADD k a",
        "ZADD k 1 a",
        "APPEND k a",
        "SET k 0 NX",
        "SETNX k 0",
        "SET k 0 KEEPTTL"
      })
  void hidesTheLifetimeOfTheBucketUntilAClientSetsOne(String creation) {
    lifetime = new Lifetime(60);
    run(creation);
    run(creation);
    assertThat(value.map(Value::expiry)).contains(new Expiry.At(NOW + 60_000));
    repliesAsRedis(
        "GETEX k; TTL k>:-1; EXPIRE k 5 XX>:0; EXPIRE k 60 NX>:1; TTL k>:60; EXPIRE k 5 NX>:0");
  }

  @Test
  void showsALifetimeThatAnotherPortHasSet() {
    lifetime = new Lifetime(60);
    run("INCR k");
    value = value.map(it -> it.expiring(new Expiry.At(NOW + 9_000)));
    repliesAsRedis("INCR k; TTL k>:9");
  }

  @Test
  void keepsMetadataUnlessItSets() {
    var attributes = List.of(new Value.Attribute("a", "b"));
    value = Optional.of(new Value("text/plain", attributes, Blob.utf8("1")));
    run("INCR k");
    assertThat(value).contains(new Value("text/plain", attributes, Blob.utf8("2")));
    run("SET k 3");
    assertThat(value).contains(new Value("application/octet-stream", List.of(), Blob.utf8("3")));
  }

  @Test
  void keepsMalformedSetAsString() {
    value = Optional.of(new Value(ValueType.SET.contentType, List.of(), Blob.utf8("\1\1")));
    assertThat(run("APPEND k a")).isEqualTo(":3");
    assertThat(run("TYPE k")).isEqualTo("+string");
  }

  @Test
  void rejectsCallWithoutItsPermission() {
    permissions = Set.of(Permission.PUT);
    assertThat(run("SET k 1")).isEqualTo("+OK");
    for (String words : List.of("SET k 2 GET", "INCR k", "DEL k"))
      assertThat(run(words)).startsWith("-NOPERM");
  }
}
