package io.gramme.redis.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.gramme.config.RedisSettings.Order;
import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Command;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderingTest {
  @ParameterizedTest
  @CsvSource({
    "SET a 1, GET b, LOCKS, false",
    "SET a 1 nx, GET b, LOCKS, true",
    "GET a, HDEL b f, LOCKS, true",
    "DEL a, SETNX b 1, LOCKS, false",
    "SETNX a 1, DEL a, FULL, false",
    "EVAL x 1 a, EVAL x 1 b, LOCKS, false",
    "EVAL x 1 a, EVAL y 1 b, LOCKS, true",
    "EVAL x 1 a, EVAL x 1 b, FULL, true",
    "SET a 1, DEL b, KEY, false"
  })
  void waitsWhereTheSettingAsksForIt(String earlier, String later, Order order, boolean waits) {
    assertThat(of(later).waitsFor(of(earlier), order)).isEqualTo(waits);
  }

  @ParameterizedTest
  @CsvSource({
    "SET a 1; SET b 1; EXPIRE a 9, LOCKS, ab",
    "SET a 1; SET b 1, FULL, a b",
    "GET a; SET b 1; GET c; GET d, LOCKS, a b cd",
    "EXPIRE l 9; SET v 1; DEL l; GET v, LOCKS, v l",
    "SET v 1; DEL l, KEY, vl"
  })
  void dividesABlockIntoStages(String commands, Order order, String expected) {
    Stages stages = new Stages(order);
    for (String each : commands.split("; ", -1)) {
      Command command = Command.of(each.split(" "));
      stages.add(new Stages.Part(stages.parts().size(), command.word(1), command));
    }
    assertThat(stages.keys())
        .map(keys -> String.join("", Lists.transform(keys, Blob::text)))
        .containsExactly(expected.split(" "));
  }

  private static Ordering of(String command) {
    return Ordering.of(Command.of(command.split(" ")));
  }
}
