package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The steps of the tour that need no earlier one. */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualTourOfDataTest(DocumentationRun run) {

  private static final Document TOUR = Document.read(ROOT, "docs/start/tour.md");

  @Test
  void tourShowsRecordsFeedCounterAndLease() {
    List<Outcome> records = run.typedIn("tour", TOUR.block("printf"));
    assertThat(records.get(2).text().lines()).map(Manual::keyOf).containsExactly("ann");
    assertThat(last(records).lines()).contains("ann,Oslo", "bob,Rome");
    assertThat(last(run.typedIn("tour", TOUR.block("scripts/gramme props"))))
        .contains("\"ann\",\"deleted\":true", "\"bob\",\"deleted\":true");
    assertThat(last(run.typed(TOUR.block("scripts/gramme types")))).containsPattern("(?m)^[0-9]+$");
  }
}
