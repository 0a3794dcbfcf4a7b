package io.gramme.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.IndexingNode.PlantedFault;
import io.gramme.soak.check.Verdict;
import io.gramme.soak.history.Change;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The soak's client records the faults of declared indexes, and its checker reports them. */
class DeclarationsTest {

  private static final KeyRange RANGE = new KeyRange(Key.Kind.SIBLINGS, 3, "k-");

  @TempDir private Path folder;

  @Test
  void acceptsQueriesThatFailUntilTheIndexIsBuilt() throws Exception {
    assertThat(summaryWith(PlantedFault.NONE))
        .containsPattern("queries .*(?i:succeeded)")
        .containsPattern("violations +none");
  }

  @Test
  void reportsEarlierWriteWhenUnbuiltIndexAnswers() throws Exception {
    assertThat(summaryWith(PlantedFault.UNBUILT_INDEX_ANSWERS))
        .containsPattern("LOST k-before .* in a query")
        .doesNotContain("LOST k-during");
  }

  @Test
  void reportsWriteThatMissesDeclaration() throws Exception {
    assertThat(summaryWith(PlantedFault.WRITE_MISSES_DECLARATION))
        .containsPattern("LOST k-during .* in a query")
        .doesNotContain("LOST k-before");
  }

  /** Writes before and during a build, and queries during and after it. */
  private String summaryWith(PlantedFault fault) throws IOException, InterruptedException {
    Path file = folder.resolve("history.jsonl");
    try (IndexingNode node = new IndexingNode(fault);
        HistoryFile history = new HistoryFile(file)) {
      RecordingClient client = new RecordingClient(new Nodes(node.port()), 1, history);
      Declarations declarations = new Declarations(client.nodes(), 1, RANGE);
      write(client, "k-before");
      declarations.declare(0);
      write(client, "k-during");
      String index = declarations.usable().get(0);
      client.query(RANGE, index);
      node.finishBuild();
      client.query(RANGE, index);
    }
    return String.join("\n", new Verdict(HistoryFile.read(file)).summary());
  }

  private static void write(RecordingClient client, String name) throws InterruptedException {
    Key key = new Key(RANGE.kind(), RANGE.replicas(), Key.Quorum.STRICT, name);
    client.write(key, Change.put(IndexPages.value(key, 1), List.of()), "", 1000);
  }
}
