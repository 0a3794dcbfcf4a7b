package io.gramme.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Lifetime;
import io.gramme.core.patch.ChangeTime;
import io.gramme.redis.change.Task;
import io.gramme.redis.command.Draft;
import io.gramme.redis.command.KeyContext;
import io.gramme.redis.resp.Command;
import io.gramme.redis.script.Eval;
import io.gramme.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** No text makes the compiler or a run throw, and each has one result. */
class RedisScriptProperties {

  private static final List<String> WORDS =
      List.of(
          ("( ) { } [ ] [[ ]] [=[ -- --[[ ' \" \\ \\9 \n . .. ... , ; : = == # - ^ % / 0 1e 1e999 0x"
                  + " end do if then else for in local function return break nil not f t KEYS"
                  + " redis unpack( tonumber( math.min( redis.pcall(")
              .split(" ", -1));

  @Property(tries = 200)
  void compilesEachValidScript(@ForAll long seed) {
    String script = valid(new Random(seed));
    assertThat(new Script(bytes(script)).problem()).as(script).isEmpty();
  }

  @Property(tries = 1_000)
  void answersEachDamagedScriptTwiceWithTheSameResult(@ForAll long seed) {
    Random random = new Random(seed);
    StringBuilder script = new StringBuilder(valid(random));
    for (int i = random.nextInt(3); i >= 0; i--) damage(script, random);
    assertThat(resultOf(run(script.toString()))).isEqualTo(resultOf(run(script.toString())));
  }

  private static List<Object> resultOf(Eval.Run run) {
    return List.of(
        run.step().value().map(Draft::toValue),
        run.step().reply(),
        run.workBytes(),
        run.callNeeds(),
        run.refused());
  }

  private static Eval.Run run(String script) {
    Command form = Command.of("eval", "", "1", "k", "5", "x");
    KeyContext context =
        new KeyContext(
            form.word(3),
            ChangeTime.at(1),
            Set.copyOf(Task.PERMISSIONS),
            Lifetime.ENDLESS,
            1 << 20);
    return new Eval(form).with(new Script(bytes(script))).apply(Optional.empty(), context);
  }

  private static Blob bytes(String script) {
    return Blob.wrap(script.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static String valid(Random random) {
    return new RandomScripts(random, () -> "'append', KEYS[1], n").next();
  }

  private static void damage(StringBuilder script, Random random) {
    int from = random.nextInt(script.length() + 1);
    int to = Math.min(script.length(), from + random.nextInt(12));
    switch (random.nextInt(6)) {
      case 0 -> script.delete(from, to);
      case 1 -> script.setLength(from);
      case 2 -> script.insert(from, (char) random.nextInt(256));
      case 3 -> script.insert(from, script.substring(from, to).repeat(random.nextInt(1_000)));
      case 4 -> script.insert(from, WORDS.get(random.nextInt(WORDS.size())));
      default -> script.replace(from, to, " " + WORDS.get(random.nextInt(WORDS.size())) + " ");
    }
  }
}
