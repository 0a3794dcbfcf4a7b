package io.gramme.cluster.tls;

import io.gramme.config.TextFile;
import io.gramme.documents.SecretKeys;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The ring keys of a node: one, or two during a rotation. A node trusts all, and signs with the
 * first. Each step of a rotation begins when all reachable members have taken the one before, so
 * that they always accept each other:
 *
 * <pre>
 * ONE [old] -> ADDED [old, new] -> SWITCHED [new, old] -> ONE [new]
 * </pre>
 *
 * Nodes adopt only greater values, so a step that comes twice or late changes nothing.
 *
 * @param generation the number of steps so far; 0 for the keys in the file of an operator
 */
public record RingKeys(long generation, List<RingKey> all) implements Comparable<RingKeys> {

  /** The step of a rotation. */
  public enum Stage {
    ONE,
    ADDED,
    SWITCHED
  }

  private static final String GENERATION = "# generation ";

  /** Of two concurrent rotations, all nodes select the same. */
  private static final Comparator<RingKeys> ORDER =
      Comparator.comparingLong(RingKeys::generation).thenComparing(it -> it.names().toString());

  public RingKeys {
    all = List.copyOf(all);
    if (all.isEmpty() || all.size() > 2)
      throw new IllegalArgumentException(
          "there must be one ring key, or two during a rotation, and not " + all.size());
  }

  public static RingKeys create() {
    return new RingKeys(0, List.of(RingKey.create()));
  }

  /**
   * Reads a file with a key in each line.
   *
   * @throws IllegalArgumentException with the file and the reason, which shows none of its content
   */
  public static RingKeys read(Path file) {
    List<String> lines = TextFile.read(file).text().lines().map(String::strip).toList();
    try {
      long generation = 0;
      List<RingKey> all = new ArrayList<>();
      for (String line : lines)
        if (line.matches(GENERATION + "[0-9]{1,18}"))
          generation = Long.parseLong(line.substring(GENERATION.length()));
        else if (!line.isEmpty() && !line.startsWith("#")) all.add(new RingKey(line));
      return new RingKeys(generation, all);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + " is invalid: " + e.getMessage(), e);
    }
  }

  /** The content of such a file. */
  String text() {
    return all.stream().map(key -> key.text() + "\n").collect(Collectors.joining())
        + (generation == 0 ? "" : GENERATION + generation + "\n");
  }

  /**
   * @throws IllegalArgumentException if the document has no valid keys
   */
  public static RingKeys of(SecretKeys document) {
    return new RingKeys(document.generation(), document.keys().stream().map(RingKey::new).toList());
  }

  public SecretKeys document() {
    return new SecretKeys(generation, all.stream().map(RingKey::text).toList());
  }

  public Stage stage() {
    if (all.size() == 1) return Stage.ONE;
    return generation % Stage.values().length == 2 ? Stage.SWITCHED : Stage.ADDED;
  }

  /** The keys after the next step. */
  public RingKeys next() {
    int steps = Stage.values().length;
    long first = generation - generation % steps;
    return switch (stage()) {
      case ONE -> new RingKeys(first + 1, List.of(signing(), RingKey.create()));
      case ADDED -> new RingKeys(first + 2, List.of(all.get(1), signing()));
      case SWITCHED -> new RingKeys(first + steps, List.of(signing()));
    };
  }

  public RingKey signing() {
    return all.get(0);
  }

  /** The certificates of their CAs. */
  public List<X509Certificate> authorities() throws GeneralSecurityException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (RingKey key : all) certificates.add(key.issuer().certificate());
    return certificates;
  }

  /** The public names of the keys. */
  public List<String> names() {
    return all.stream().map(RingKey::name).toList();
  }

  @Override
  public int compareTo(RingKeys other) {
    return ORDER.compare(this, other);
  }
}
