package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** The earlier classes of {@link WholeManualSuite} have run each command. It fails without them. */
@ExtendWith(Manual.class)
@TestMethodOrder(OrderAnnotation.class)
@Tag("tools")
@Tag("long-form")
record ManualCoverageTest(DocumentationRun run) {

  private static final Set<String> MEASURING_PAGES =
      Set.of("docs/develop/measuring.md", "docs/develop/ring-lab.md");
  private static final Pattern MEASURING_SCRIPT =
      Pattern.compile("scripts/(bench|compare|fuzz|measure-.*|ring-lab|ycsb)");

  @Test
  @Order(1)
  void runsEveryDocumentedCommandThatMeasuresNothing() {
    // SoakTest and DrillTest run the soak and the drill themselves.
    run.typed("scripts/soak --help");
    run.typed("scripts/drill --help");
    List<Document> pages =
        Document.all(ROOT).stream().filter(page -> !MEASURING_PAGES.contains(page.name())).toList();
    assertThat(run.scripts())
        .containsAll(
            scriptsOf(pages).stream()
                .filter(MEASURING_SCRIPT.asMatchPredicate().negate())
                .toList());
    assertRanBlocksOf(pages);
  }

  @Test
  @Order(2)
  @Tag("long")
  void runsEveryDocumentedCommand() {
    // The comparison itself downloads another store and takes half an hour.
    run.type("scripts/compare --help");
    List<Document> pages = Document.all(ROOT);
    assertThat(run.scripts()).containsAll(scriptsOf(pages));
    assertRanBlocksOf(pages);
    assertThat(run.unusedShortForms()).as("short forms without a documented command").isEmpty();
  }

  private static Set<String> scriptsOf(List<Document> pages) {
    return DocumentationRun.scripts(
        pages.stream().flatMap(page -> page.commands().stream()).toList());
  }

  private void assertRanBlocksOf(List<Document> pages) {
    assertThat(run.blocks())
        .as("blocks of commands; all other blocks state their language")
        .containsAll(
            pages.stream()
                .flatMap(page -> page.blocks().stream())
                .filter(block -> block.isCommands() || block.language().equals("java"))
                .map(Block::name)
                .toList());
  }
}
