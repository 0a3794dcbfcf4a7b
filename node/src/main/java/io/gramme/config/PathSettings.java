package io.gramme.config;

import com.typesafe.config.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that name directories. A mistyped one is a relative path, which leads into the
 * installation. A node creates no such directory. If it exists, it can contain the data of earlier
 * starts, so the node uses it and warns.
 */
record PathSettings(ConfigReader reader) {

  private static final String DATA = "data-dir";
  private static final String BACKUPS = "backup.dir";
  private static final List<String> NAMES = List.of(DATA, BACKUPS, "tls.dir", "log.dir", "run-dir");
  private static final String IDENTITY = "identity";
  private static final Path DEFAULT_DATA = Path.of("data");

  static PathSettings of(Config config) {
    return new PathSettings(new ConfigReader(config, "gramme"));
  }

  /**
   * Rejects mistyped paths that do not exist.
   *
   * @throws SettingRefusedException for the first one
   */
  void check() {
    if (reader.text(DATA).isEmpty() && !Files.exists(Path.of(IDENTITY)))
      throw reader.refused(DATA, "a directory; an empty path is the installation itself");
    for (String name : NAMES) {
      Optional<String> objection = typed(name).objection();
      if (objection.isPresent())
        throw new SettingRefusedException(reader.stated(name) + " " + objection.get());
    }
  }

  /** A warning for each directory that is probably not where the operator expects it. */
  List<String> warnings() {
    Stream<Optional<String>> ofNames =
        NAMES.stream()
            .flatMap(
                name -> Stream.of(mistyped(name), newInInstallation(name), outsideOfBlock(name)));
    return Stream.concat(ofNames, Stream.of(leftBehind(DEFAULT_DATA)))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Version 0.1.0 reads a file with only carriage returns as one comment, and then uses the default
   * directory.
   */
  Optional<String> leftBehind(Path standard) {
    if (!Files.exists(standard.resolve(IDENTITY))
        || Files.exists(reader.path(DATA).resolve(IDENTITY))) return Optional.empty();
    return ConfigFile.nameIn(reader.config().getValue(reader.full(DATA)).origin())
        .filter(
            file -> TextFile.read(Path.of(file)).content().text().matches("(?s)[^\\n]*\\r[^\\n].*"))
        .map(file ->
            "%s is a new directory, and %s has the data of a node. Earlier versions ignore a file with CR as line end"
                .formatted(reader.stated(DATA), standard.toAbsolutePath()));
  }

  private Optional<String> mistyped(String name) {
    return typed(name)
        .mistake()
        .map(advice ->
            "%s is the directory %s; %s. Stop the node and move the directory first"
                .formatted(reader.stated(name), typed(name).literal(), advice));
  }

  private Optional<String> newInInstallation(String name) {
    Path path = reader.path(name);
    boolean isForRecords = name.equals(BACKUPS) || name.equals(DATA) && !path.equals(DEFAULT_DATA);
    if (!isForRecords || path.isAbsolute() || Files.exists(path)) return Optional.empty();
    return Optional.of(
        "%s is relative to the installation, so it is the new directory %s"
            .formatted(reader.stated(name), typed(name).literal()));
  }

  /** Such a name is valid, because a substitution can refer to it. */
  private Optional<String> outsideOfBlock(String name) {
    SettingValue outside = SettingValue.of(reader.config(), name);
    return outside
        .value()
        .filter(value -> !reader.text(name).contains(value.unwrapped().toString()))
        .map(value -> outside.stated() + " has no effect; the setting is " + reader.full(name));
  }

  private TypedPath typed(String name) {
    return new TypedPath(reader.path(name));
  }
}
