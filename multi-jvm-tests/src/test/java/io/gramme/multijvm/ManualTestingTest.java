package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Testing". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualTestingTest(DocumentationRun run) {

  @Test
  @Tag("long")
  void respondsToRandomRequestsWithoutError() throws IOException {
    Document testing = Document.read(ROOT, "docs/develop/testing.md");
    assertThat(run.typed(testing.command("scripts/fuzz")).text()).contains(" 0 lost");
  }

  @Test
  void simulationFindsPlantedFault() {
    Document testing = Document.read(ROOT, "docs/develop/testing.md");
    run.typed(testing.command("scripts/simulate"));
    Outcome found = run.type(testing.command("scripts/simulate --fault"));
    assertThat(found.exit()).as("%s", found).isEqualTo(1);
    assertThat(found.text()).contains("seed 1: I1: ", "acknowledged");
  }
}
