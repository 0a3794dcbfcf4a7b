package io.gramme.redis.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.redis.script.Script;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScriptTextsTest {

  private final ScriptTexts texts = new ScriptTexts();

  @Test
  void dropsTheScriptThatWasUnusedForLongestAtTheLimit() {
    List<Script> scripts =
        IntStream.rangeClosed(0, ScriptTexts.MAX_IN_MEMORY)
            .mapToObj(i -> new Script(Blob.utf8("return " + i)))
            .toList();
    for (Script script : scripts) {
      texts.keep(script);
      texts.keep(scripts.get(0));
    }
    assertThat(scripts.stream().filter(it -> texts.inMemory(it.digest()).isEmpty()))
        .containsExactly(scripts.get(1));
  }

  @Test
  void keepsNoScriptThatDoesNotCompile() {
    Script script = new Script(Blob.utf8("return +"));
    assertThat(texts.keep(script)).isPresent();
    assertThat(texts.inMemory(script.digest())).isEmpty();
  }
}
