package io.gramme.redis.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** No text makes the compiler or a run throw, and each has one result. */
class ScriptProperties {

  private static final List<String> WORDS =
      List.of(
          ("( ) { } [ ] [[ ]] [=[ -- --[[ ' \" \\ \\9 \n . .. ... , ; : = == # - ^ % / 0 1e 1e999 0x"
                  + " end do if then else for in local function return break nil not f t KEYS"
                  + " redis unpack( tonumber( math.min( redis.pcall(")
              .split(" ", -1));

  @Property(tries = 200)
  void compilesEachValidScript(@ForAll long seed) {
    String script = valid(new Random(seed));
    assertThat(new Script(Conversion.bytes(script)).problem()).as(script).isEmpty();
  }

  @Property(tries = 1_000)
  void answersEachDamagedScriptTwiceWithTheSameReply(@ForAll long seed) {
    Random random = new Random(seed);
    StringBuilder script = new StringBuilder(valid(random));
    for (int i = random.nextInt(3); i >= 0; i--) damage(script, random);
    Reply reply = ScriptTest.run(script.toString());
    assertThat(ScriptTest.run(script.toString())).isEqualTo(reply);
    if (reply instanceof Reply.Failure failure)
      assertThat(failure.text()).doesNotContain("\r", "\n");
  }

  private static String valid(Random random) {
    return new RandomScripts(random, () -> "'get', KEYS[1], n").next();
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
