package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A configuration file with the files that it includes. The parser receives each as a {@link
 * TextFile}: by itself it knows only UTF-8 and {@code \n}, and skips included files that it cannot
 * read.
 *
 * @param path an absolute path
 * @param depth the number of includes that lead to this file
 * @param warnings receives a sentence for each empty file, and each include without a file
 */
record ConfigFile(Path path, int depth, Consumer<String> warnings) {

  private static final int MAX_DEPTH = 50;
  private static final List<String> ENDINGS = List.of(".conf", ".json", ".properties");

  ConfigFile(Path path, Consumer<String> warnings) {
    this(path.toAbsolutePath(), 0, warnings);
  }

  /** The file of a value; empty if it has another origin. */
  static Optional<String> nameIn(ConfigOrigin origin) {
    return Optional.of(origin.withLineNumber(-1).description()).filter(it -> it.startsWith("/"));
  }

  /**
   * Reads the settings, without resolving substitutions.
   *
   * @throws IllegalArgumentException if a file cannot be read, or is no text
   */
  Config parse() {
    if (depth > MAX_DEPTH) throw new IllegalArgumentException(path + " includes itself");
    String text = TextFile.read(path).textWithReplacements();
    if (text.isBlank())
      warnings.accept(path + " is empty" + (depth == 0 ? ", so the defaults apply" : ""));
    return ConfigFactory.parseString(
        text,
        ConfigParseOptions.defaults()
            .setOriginDescription(path.toString())
            .setSyntaxFromFilename(path.toString())
            .setIncluder(new Includes(this, Optional.empty())));
  }

  /**
   * The includes of one file.
   *
   * @param library finds URLs and resources, and rejects a missing file that is required
   */
  private record Includes(ConfigFile file, Optional<ConfigIncluder> library)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return library.isPresent() ? this : new Includes(file, Optional.of(fallback));
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      return read(
          file.path().resolveSibling(name), () -> library.orElseThrow().include(context, name));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File name) {
      return read(
          name.toPath().toAbsolutePath(),
          () -> ConfigFactory.parseFileAnySyntax(name, context.parseOptions()).root());
    }

    /** A name without an ending stands for the files with all endings. */
    private ConfigObject read(Path name, Supplier<ConfigObject> elsewhere) {
      List<Path> candidates =
          ENDINGS.stream().anyMatch(name.toString()::endsWith)
              ? List.of(name)
              : ENDINGS.stream().map(ending -> Path.of(name + ending)).toList();
      return candidates.stream()
          .filter(Files::exists)
          .map(each -> new ConfigFile(each, file.depth() + 1, file.warnings()).parse().root())
          .reduce(ConfigObject::withFallback)
          .orElseGet(() -> warnIfEmpty(name, elsewhere.get()));
    }

    private ConfigObject warnIfEmpty(Path name, ConfigObject found) {
      String advice = new TypedPath(name).mistake().map(it -> "; " + it).orElse("");
      if (found.isEmpty())
        file.warnings()
            .accept(file.path() + " includes " + name + ", which does not exist" + advice);
      return found;
    }
  }
}
