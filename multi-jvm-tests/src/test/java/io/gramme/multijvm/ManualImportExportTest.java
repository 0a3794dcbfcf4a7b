package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Import and export". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualImportExportTest(DocumentationRun run) {

  @Test
  void importsTableAndExportsItAgain() {
    Document page = Document.read(ROOT, "docs/use/import-export.md");

    List<Outcome> imported = run.typedIn("import", page.block("printf"));
    assertThat(imported.get(2).text())
        .isEqualTo("{\"id\":\"2\",\"name\":\"Bob\",\"city\":\"Rome\",\"born\":\"1979\"}");
    assertThat(last(imported).lines()).map(Manual::keyOf).containsExactly("1", "3");
    assertThat(run.typedIn("import", page.block("scripts/gramme export")).get(1).text())
        .contains("\"born_int\":\"/born\"", "{\"end\":true,\"keys\":3}");
    List<Outcome> table =
        run.typedIn("import", page.block("scripts/gramme export people --format"));
    assertThat(table.get(1).text().lines())
        .containsExactly(
            "id,name,city,born", "1,Ann,Oslo,1984", "2,Bob,Rome,1979", "3,Cat,Oslo,1991");
    assertThat(last(table).lines()).contains(imported.get(2).text());
  }
}
