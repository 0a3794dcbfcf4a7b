package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Ring lab". */
@ExtendWith(Manual.class)
@Tag("long")
record ManualRingLabTest(DocumentationRun run) {

  @Test
  void drawsTheFiguresWithoutCluster() {
    for (Outcome lab :
        run.typed(Document.read(ROOT, "docs/develop/ring-lab.md").block("scripts/ring-lab")))
      assertThat(lab.text()).contains("figure 6: largest deviation", ": within 0.03");
    assertThat(ROOT.resolve("target/ring-lab")).isDirectoryContaining("glob:**/figure-8.svg");
  }
}
