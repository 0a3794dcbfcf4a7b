package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pages "Keys and siblings" and "The page". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualKeysTest(DocumentationRun run) {

  @Test
  void commandLineResolvesSiblings() {
    run.typed("curl -f -X PUT -d tea http://127.0.0.1:8098/types/siblings/buckets/carts/keys/cat");
    List<Outcome> outcomes =
        run.typedIn("keys", Document.read(ROOT, "docs/use/keys.md").block("scripts/gramme put"));
    run.typed(Document.read(ROOT, "docs/use/page.md").block("scripts/gramme put"));
    assertThat(outcomes.get(2).text()).containsPattern("(?s)--- .*milk.*--- .*bread");
    assertThat(outcomes.get(4).text()).isEqualTo("milk and bread");
    assertThat(outcomes.get(5).text().lines()).contains("bob", "cat");
  }
}
