package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Numbers of replicas in a text file. Each line has a number, a type and a bucket.
 *
 * @param prefix the beginning of each of these lines
 */
public record ReplicaLines(String prefix) {

  public String text(Map<Scope, Integer> counts) {
    return counts.entrySet().stream()
        .map(each -> line(each.getKey(), each.getValue()))
        .sorted()
        .collect(Collectors.joining());
  }

  private String line(Scope scope, int replicas) {
    String type = PercentCode.encode(Blob.utf8(scope.type()));
    return prefix + replicas + " " + type + " " + PercentCode.encode(scope.bucket()) + "\n";
  }

  /**
   * Reads the numbers, and skips all other lines.
   *
   * @throws IllegalArgumentException if a name is malformed
   */
  public Map<Scope, Integer> parse(String text) {
    Map<Scope, Integer> counts = new HashMap<>();
    Matcher line =
        Pattern.compile("(?m)^" + Pattern.quote(prefix) + "([1-9]\\d?) (\\S+) (\\S*)$")
            .matcher(text);
    while (line.find())
      counts.put(
          new Scope(PercentCode.decode(line.group(2)).text(), PercentCode.decode(line.group(3))),
          Integer.valueOf(line.group(1)));
    return counts;
  }
}
