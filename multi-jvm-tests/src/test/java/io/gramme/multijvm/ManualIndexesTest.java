package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Indexes". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualIndexesTest(DocumentationRun run) {

  @Test
  void declaredIndexFindsEarlierValue() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/use/indexes.md").block("scripts/gramme put"));
    assertThat(outcomes.get(2).text()).contains("\"key\":\"ann\"", "Oslo");
    assertThat(last(outcomes)).isEqualTo("{\"count\":1}");
  }

  @Test
  void queriesFindKeysByTermAndRange() {
    List<Outcome> outcomes =
        run.typed(Document.read(ROOT, "docs/use/indexes.md").block("curl -X PUT -d tea"));
    assertThat(outcomes.get(2).text()).isEqualTo("{\"keys\":[\"ann\",\"bob\"]}");
    assertThat(last(outcomes)).isEqualTo("{\"results\":[{\"9\":\"bob\"},{\"34\":\"ann\"}]}");
  }
}
