package io.gramme.bench.load;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.gramme.bench.options.Protocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A HOCON file of scenarios: {@code scenarios} by name, {@code defaults} with a value for each
 * field, and {@code sets} with lists of scenario or set names.
 */
final class Scenarios {

  private final Config file;

  private Scenarios(Config file) {
    this.file = file;
  }

  /**
   * Reads a file.
   *
   * @throws IllegalArgumentException if the file is missing or invalid
   */
  static Scenarios read(Path path) {
    if (!Files.isReadable(path)) throw new IllegalArgumentException("cannot read " + path);
    return parse(() -> ConfigFactory.parseFile(path.toFile()));
  }

  /** Parses the text of such a file. */
  static Scenarios of(String text) {
    return parse(() -> ConfigFactory.parseString(text));
  }

  /** These scenarios with fixed values for some fields. */
  Scenarios with(Map<String, String> fields) {
    Config forced = ConfigFactory.empty();
    for (Map.Entry<String, String> field : fields.entrySet()) {
      requireField(field.getKey());
      String line = "forced." + field.getKey() + " = " + field.getValue();
      forced = parse(() -> ConfigFactory.parseString(line)).file.withFallback(forced);
    }
    return new Scenarios(forced.withFallback(file));
  }

  /** The names of all sets and scenarios. */
  SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>(file.getObject("scenarios").keySet());
    if (file.hasPath("sets")) names.addAll(file.getObject("sets").keySet());
    return names;
  }

  /**
   * The scenario with a name, or all scenarios of a set, in order.
   *
   * @throws IllegalArgumentException if the name is unknown, or if the file is invalid there
   */
  List<Scenario> named(String name) {
    return named(name, new LinkedHashSet<>());
  }

  /**
   * The scenario with a name.
   *
   * @throws IllegalArgumentException if the name is unknown, or that of a set of several
   */
  Scenario one(String name) {
    List<Scenario> named = named(name);
    if (named.size() != 1) throw new IllegalArgumentException(name + " is not one scenario");
    return named.get(0);
  }

  private List<Scenario> named(String name, LinkedHashSet<String> within) {
    try {
      if (file.hasPath("sets." + quoted(name))) {
        if (!within.add(name))
          throw new IllegalArgumentException("the set contains itself: " + name);
        List<Scenario> scenarios = new ArrayList<>();
        for (String member : file.getStringList("sets." + quoted(name))) {
          scenarios.addAll(named(member, within));
        }
        within.remove(name);
        return scenarios;
      }
      if (file.hasPath("scenarios." + quoted(name))) return List.of(scenario(name));
    } catch (ConfigException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
    throw new IllegalArgumentException("unknown scenario " + name + "; known are " + names());
  }

  private Scenario scenario(String name) {
    Config own = file.getConfig("scenarios." + quoted(name));
    own.root().keySet().forEach(this::requireField);
    if (file.hasPath("forced")) own = file.getConfig("forced").withFallback(own);
    Config all = own.withFallback(file.getConfig("defaults"));
    return new Scenario(
        name,
        all.getString("title"),
        protocol(all.getString("protocol")),
        all.getDuration("warmup"),
        all.getDuration("length"),
        all.getDouble("rate"),
        all.getInt("connections"),
        all.getInt("keys"),
        all.getDouble("theta"),
        Math.toIntExact(all.getBytes("value-bytes")),
        all.getInt("elements"),
        all.getInt("added"),
        all.getBoolean("consistent"),
        WriteForm.named(all.getString("write")),
        all.getDouble("reads"),
        all.getDouble("absent"),
        new IndexUse(all.getInt("entries"), all.getInt("results"), all.getDouble("queries")),
        new RecordUse(
            all.getBoolean("json"),
            all.getBoolean("declared"),
            all.getInt("batch"),
            all.getBoolean("values")),
        all.getString("read-query"),
        all.getString("write-query"),
        strings(all.getConfig("properties")));
  }

  private static Protocol protocol(String name) {
    for (Protocol protocol : Protocol.values())
      if (protocol.name().equalsIgnoreCase(name)) return protocol;
    throw new IllegalArgumentException(
        "invalid protocol: " + name + "; use http, pb, redis, redis_server or cassandra");
  }

  private static SortedMap<String, String> strings(Config properties) {
    SortedMap<String, String> strings = new TreeMap<>();
    for (String key : properties.root().keySet()) strings.put(key, properties.getString(key));
    return strings;
  }

  private void requireField(String field) {
    if (!file.getObject("defaults").containsKey(field))
      throw new IllegalArgumentException("unknown field of a scenario: " + field);
  }

  private static String quoted(String name) {
    return "\"" + name.replace("\"", "") + "\"";
  }

  private interface Source {
    Config parsed();
  }

  private static Scenarios parse(Source source) {
    try {
      return new Scenarios(source.parsed().resolve());
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
