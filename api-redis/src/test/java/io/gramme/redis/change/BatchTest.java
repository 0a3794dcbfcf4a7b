package io.gramme.redis.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.management.ThreadMXBean;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchTest {

  private static final ChangeTime TIME = ChangeTime.at(1_000);

  private static Task task(String... commands) {
    return new Task(
        Arrays.stream(commands).map(it -> Command.of(it.split(" "))).toList(),
        Set.copyOf(Task.PERMISSIONS));
  }

  private static Batch batch(Task... tasks) {
    return new Batch(Blob.utf8("k"), new Lifetime(5), 1 << 20, List.of(tasks));
  }

  private static Optional<Value> valueOf(int bytes) {
    return Optional.of(Value.text("x".repeat(bytes)));
  }

  @Test
  void keepsTheBytesOfChangeAndReply() {
    Blob change = batch(task("INCR k", "GET k")).encoded();
    assertThat(HexFormat.of().formatHex(change.bytes()))
        .isEqualTo("01016b058080400107020204494e4352016b0203474554016b");
    assertThat(RedisKind.ALL)
        .extracting(ChangeKind::name, it -> it.apply(change, Optional.empty(), TIME).reply().text())
        .containsExactly(
            tuple("sorted_sets", "\1\2:\1$\0011\0\0"), tuple("redis", "\1\2:\1$\0011\0"));
  }

  @Test
  void returnsTheSameRepliesInChangeAsAtTheOrigin() {
    Batch batch =
        batch(
            task("GET k", "TTL k", "EVAL redis.call('del','k') 1 k", "HSET k a b"),
            task(
                "HGETALL k",
                "INCR k",
                "HKEYS k",
                "TYPE k",
                "DEL k",
                "SMEMBERS k",
                "ZADD k 1.5 a",
                "ZRANGE k 0 1 WITHSCORES",
                "ZADD k INCR 1 a"));
    assertThat(
            RedisKind.results(
                RedisKind.OURS.apply(batch.encoded(), Optional.empty(), TIME).reply()))
        .hasSize(2)
        .isEqualTo(batch.applyTo(Optional.empty(), TIME).results());
  }

  @Test
  void leavesTaskWithLargeReplyForTheNextBatchWithoutItsEffect() {
    Batch.Applied applied =
        batch(task("APPEND k y"), task("GETDEL k"), task("SET k z"))
            .applyTo(valueOf(300_000), TIME);
    assertThat(applied.results())
        .extracting(Task.Result::replies)
        .containsExactly(List.of(Reply.of(300_001)));
    assertThat(applied.value().orElseThrow().data().size()).isEqualTo(300_001);
    assertThat(batch(task("GETDEL k"), task("SET k z")).applyTo(valueOf(300_000), TIME).value())
        .isEmpty();
  }

  @Test
  void keepsValueThatItsRoundHasFoundAlive() {
    var lock = Optional.of(Value.text("ann").expiring(new Expiry.At(200)));
    assertThat(batch(task("EXISTS k", "PTTL k")).applyTo(lock, TIME).results().get(0).replies())
        .containsExactly(Reply.of(1), Reply.of(1));
  }

  @Test
  void convertsPointInTimeAfterJumpOfClock() {
    NodeTime ahead =
        new NodeTime() {
          @Override
          public long getAsLong() {
            return 9_000;
          }

          @Override
          public long expiryAt(long clientMillis) {
            return clientMillis + 8_000;
          }
        };
    var applied = batch(task("PEXPIREAT k 1500")).applyTo(valueOf(1), new ChangeTime(9_000, ahead));
    assertThat(applied.value().map(Value::expiry)).hasValue(new Expiry.At(9_500));
  }

  @Test
  void givesEachScriptItsOwnTime() {
    Task request = task("EVAL return(redis.call('zadd','k',0,redis.call('time')[2])) 1 k");
    assertThat(batch(request, request).applyTo(Optional.empty(), TIME).results())
        .flatMap(Task.Result::replies)
        .containsExactly(Reply.of(1), Reply.of(1));
  }

  @Test
  void delaysOnlyWritesAndOnlyForASecondAfterAHold() {
    Optional<Value> held = batch(Hold.TASK).applyTo(valueOf(1), TIME).value();
    Batch later = batch(task("GET k"), task("APPEND k x"));
    assertThat(later.applyTo(held, TIME).results()).hasSize(1);
    assertThat(later.applyTo(held, ChangeTime.at(2_000)).value()).isEqualTo(valueOf(2));
  }

  @Test
  void endsAfterItsWork() {
    Task[] sums = Collections.nCopies(9, task("INCR k")).toArray(Task[]::new);
    assertThat(batch(sums).applyTo(valueOf(1 << 20), TIME).results()).hasSize(4);
  }

  /** A command that reads, copies or sorts the whole value would allocate ten times as much. */
  @ParameterizedTest
  @CsvSource({
    "HSET k f# value, HGET k f#, HLEN k",
    "HINCRBY k f# 1, HDEL k g#, HLEN k",
    "SADD k member#, SISMEMBER k member#, SCARD k",
    "ZADD k -# m#, ZRANGE k 0 0, ZCARD k",
    "ZADD k # m#, ZREMRANGEBYSCORE k -inf -1, ZCOUNT k 0 +inf",
    "ZADD k 0 m#, ZRANGEBYSCORE k 0 0 LIMIT # 1, ZCARD k",
    "APPEND k x, STRLEN k, STRLEN k"
  })
  void costsTheSameForEachCommandOfTransactionOrPipeline(String write, String other, String count) {
    for (boolean isTransaction : List.of(true, false)) {
      long few = allocatedBytes(write, other, count, 1_200, isTransaction);
      assertThat(allocatedBytes(write, other, count, 12_000, isTransaction)).isLessThan(20 * few);
    }
  }

  private static long allocatedBytes(
      String write, String other, String count, int rounds, boolean isTransaction) {
    List<String> commands = new ArrayList<>();
    for (int i = 0; i < rounds; i++)
      for (String each : List.of(write, other))
        commands.add(each.replace("#", Integer.toString(i)));
    List<Task> tasks =
        isTransaction
            ? List.of(task(commands.toArray(String[]::new)))
            : commands.stream().map(BatchTest::task).toList();
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    Optional<Value> value = Optional.empty();
    for (int done = 0; done < tasks.size(); ) {
      var rest =
          new Batch(Blob.utf8("k"), Lifetime.ENDLESS, 1 << 20, tasks.subList(done, tasks.size()));
      Batch.Applied applied = rest.applyTo(value, TIME);
      value = applied.value();
      done += applied.results().size();
    }
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(batch(task(count)).applyTo(value, TIME).results().get(0).replies())
        .containsExactly(Reply.of(rounds));
    return bytes;
  }

  @Test
  void chargesScriptOnlyForTheFieldsThatItUsesAndUndoesThemIfItFails() {
    Optional<Value> large =
        batch(task("HSET k wide " + "x".repeat(900_000))).applyTo(Optional.empty(), TIME).value();
    String fill = "EVAL for\ti=1,500\tdo\tredis.call('hset','k',i,i)end";
    Batch.Applied failed = batch(task(fill + "\tredis.call('get','k') 1 k")).applyTo(large, TIME);
    assertThat(failed.results().get(0).replies()).singleElement().asString().contains("WRONGTYPE");
    assertThat(failed.value()).isEqualTo(large);
    assertThat(batch(task(fill + " 1 k", "HLEN k")).applyTo(large, TIME).results().get(0).replies())
        .endsWith(Reply.of(501));
  }

  @ParameterizedTest
  @CsvSource({"GET k, 17, a reply has at most", "INCR k, 65, read at most"})
  void changesNothingForBlockAboveLimit(String read, int count, String error) {
    List<String> commands = new ArrayList<>(List.of("EXPIRE k 9"));
    commands.addAll(Collections.nCopies(count, read));
    Batch.Applied applied =
        batch(task(commands.toArray(String[]::new))).applyTo(valueOf(1 << 20), TIME);
    assertThat(applied.results().get(0).replies()).singleElement().asString().contains(error);
    assertThat(applied.value().orElseThrow().expiry()).isEqualTo(Expiry.NEVER);
  }
}
