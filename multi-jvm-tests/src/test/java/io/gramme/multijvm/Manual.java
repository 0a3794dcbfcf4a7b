package io.gramme.multijvm;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives the tests of all pages one {@link DocumentationRun}, which ends after the last of them. */
final class Manual implements ParameterResolver {

  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  static final String JAVA = "java -XX:TieredStopAtLevel=1 -cp 'server/target/gramme-0.7.0/lib/*'";

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == DocumentationRun.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getRoot()
        .getStore(ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(DocumentationRun.class, absent -> begin());
  }

  /** The first field in a line of {@code query --values}. */
  static String keyOf(String line) {
    return line.replaceFirst("^\\{\"key\":\"([^\"]*).*", "$1");
  }

  static String last(List<Outcome> outcomes) {
    return outcomes.get(outcomes.size() - 1).text();
  }

  private static DocumentationRun begin() {
    try {
      return DocumentationRun.begin(ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
