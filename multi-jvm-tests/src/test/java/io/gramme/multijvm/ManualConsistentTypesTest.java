package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.JAVA;
import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Consistent types". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualConsistentTypesTest(DocumentationRun run) {

  @Test
  void consistentTypeKeepsNameUniqueCountsStockAndFencesLease() throws IOException {
    Document page = Document.read(ROOT, "docs/use/consistent-types.md");
    run.typed(page.block("scripts/gramme types create"));
    assertThat(run.typed(page.block("scripts/gramme put --type names stock")).subList(1, 3))
        .map(Outcome::text)
        .containsExactly("sold, 0 left\n", "sold out\n");
    List<Block> examples =
        Stream.of("Bucket<String> users", "Bucket<Integer> stock", "class Printer")
            .map(page::block)
            .toList();
    examples.forEach(run::markAsTyped);
    String program =
        """
        import io.gramme.client.*;
        import java.time.Duration;
        import java.util.Optional;
        class Consistent {
          public static void main(String[] nodes) {
            try (GrammeClient client = GrammeClient.connect(nodes)) {
        %s
              System.out.println("name " + isMine + " " + isYours + ", stock " + left);
              long next = locks.createAtomically("printer", "host 2").get().revision();
              System.out.println("next holder " + printer.print("second", next));
              System.out.println("first holder " + printer.print("late", lease.get().revision()));
            }
          }
        }
        """
            .formatted(examples.stream().map(Block::text).collect(Collectors.joining()));
    Files.writeString(ROOT.resolve("target/Consistent.java"), program);

    Outcome outcome = run.type(JAVA + " target/Consistent.java 127.0.0.1:8098");

    assertThat(outcome).matches(Outcome::isDone);
    assertThat(outcome.text())
        .contains(
            "the daily report",
            "name true false, stock 2",
            "next holder true",
            "first holder false");
  }
}
