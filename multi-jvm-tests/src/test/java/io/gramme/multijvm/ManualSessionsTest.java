package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Sessions and carts". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualSessionsTest(DocumentationRun run) {

  @Test
  void requestsOfSessionsAndCartsReturnDocumentedResults() {
    Document page = Document.read(ROOT, "docs/use/sessions.md");
    List<String> printed =
        page.blocks().stream()
            .filter(Block::isCommands)
            .flatMap(block -> run.typed(block).stream())
            .map(outcome -> outcome.text().strip())
            .toList();
    assertThat(printed)
        .containsSubsequence(
            "{\"user\":\"ann\"}",
            "{\"user\":\"ann\",\"language\":\"de\"}",
            "not found",
            "1",
            "7c1e")
        .anyMatch(text -> text.contains("\"value\":{\"tea_register\":\"2\"}"));
  }
}
