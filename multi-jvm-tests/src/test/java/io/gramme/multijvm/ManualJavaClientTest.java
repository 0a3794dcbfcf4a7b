package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.JAVA;
import static io.gramme.multijvm.Manual.ROOT;
import static io.gramme.multijvm.Manual.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The page "Java client", which uses the set of the page "Data types". */
@ExtendWith(Manual.class)
@Tag("tools")
@Tag("long-form")
record ManualJavaClientTest(DocumentationRun run) {

  private static final Document CLIENT = Document.read(ROOT, "docs/use/java-client.md");

  @Test
  void javaClientExamplesReturnDocumentedResults() throws IOException {
    Block first = CLIENT.block("try (GrammeClient");
    Block update = CLIENT.block("Bucket<ShoppingCart> carts");
    Block conditional = CLIENT.block("Bucket<String> pages");
    run.markAsTyped(first);
    run.markAsTyped(update);
    run.markAsTyped(conditional);
    Block secured = CLIENT.block("ClientSettings settings");
    run.markAsTyped(secured);
    Block dataType = CLIENT.block("RemoteSet cart");
    run.markAsTyped(dataType);
    Block indexed = CLIENT.block("Bucket<String> recipes");
    run.markAsTyped(indexed);
    Block many = CLIENT.block("Bucket<String> prices");
    run.markAsTyped(many);
    Document dataTypes = Document.read(ROOT, "docs/use/data-types.md");
    String set = last(run.typed(dataTypes.block("curl -X POST")));
    assertThat(set).contains("{\"type\":\"set\",\"value\":[\"bread\"],\"context\":");
    Block expiring = dataTypes.block("curl -X POST -H 'Content-Type: application/json' -H");
    assertThat(last(run.typed(expiring))).as("a successful update has no body").isBlank();
    String cart =
        Files.readString(
                ROOT.resolve("client/src/test/java/io/gramme/client/samples/ShoppingCart.java"))
            .replaceFirst("package [^;]+;", "")
            .replace("public record", "record");
    String program =
        "import io.gramme.client.*;\nimport java.nio.file.Path;\nimport java.util.Map;\n"
            + "import java.util.List;\nimport java.util.stream.Stream;\nclass Examples {\n"
            + "  static ClientSettings secured(String secret) {\n"
            + secured.text()
            + "    return settings;\n  }\n"
            + "  public static void main(String[] nodes) {\n"
            + first.text().replace("127.0.0.1:8098", run.shell().http(0))
            + "    try (GrammeClient client = GrammeClient.connect(nodes)) {\n"
            + update.text().replace("\"ann\"", "\"dora\"")
            + conditional.text()
            + dataType.text()
            + indexed.text()
            + many.text()
            + "      System.out.println(prices.get(\"tea\").value() + \" \" + prices.get(\"jam\").value());\n"
            + "      System.out.println(withMilk);\n"
            + "      System.out.println(cart.read().values());\n"
            + "      System.out.println(isSaved + \" \" + pages.get(\"start\").value());\n"
            + "      var notes = client.bucket(\"notes\", Codec.text());\n"
            + "      System.out.println(notes.get(\"monday\").value());\n"
            + "      System.out.println(carts.get(\"dora\").value());\n"
            + "    }\n  }\n}\n";
    // The imports come first: those of the cart, then those of the program.
    int types = cart.indexOf("/**");
    String source = cart.substring(0, types) + program + cart.substring(types);
    Files.writeString(ROOT.resolve("target/Examples.java"), source);
    Outcome outcomes = run.type(JAVA + " target/Examples.java 127.0.0.1:8098");
    assertThat(outcomes).matches(Outcome::isDone);
    assertThat(outcomes.text())
        .contains(
            "[bread]",
            "[pancakes]",
            "Optional[3.40] Optional.empty",
            "true Optional[Welcome back]",
            "Optional[bread, milk]",
            "Optional[ShoppingCart[pieces={bread=1}]]");
  }
}
