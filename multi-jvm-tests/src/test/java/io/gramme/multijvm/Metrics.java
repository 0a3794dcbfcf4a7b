package io.gramme.multijvm;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of a node's {@code /metrics} at one time.
 *
 * @param samples the value of each sample, by family and labels
 */
record Metrics(Map<String, Double> samples) {

  Metrics {
    samples = Map.copyOf(samples);
  }

  static Metrics of(StoreClient client) {
    Map<String, Double> samples = new TreeMap<>();
    NodeResponse scraped = client.send(client.request("/metrics").GET());
    for (String line : scraped.body().lines().toList()) {
      if (line.startsWith("#") || line.isBlank()) continue;
      int end = line.lastIndexOf(' ');
      samples.put(line.substring(0, end), number(line.substring(end + 1)));
    }
    return new Metrics(samples);
  }

  /** Parses a number of Prometheus. It equals Java's format except for infinity. */
  private static double number(String text) {
    return text.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
  }

  /** The sum of all samples in a family that have these labels, each {@code name="value"}. */
  double sum(String family, String... labels) {
    return samples.entrySet().stream()
        .filter(each -> each.getKey().matches(family + "(\\{.*)?"))
        .filter(each -> List.of(labels).stream().allMatch(each.getKey()::contains))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** The number of requests for keys and buckets of a type with one result. */
  double requests(String type, String operation, String outcome) {
    return sum(
        "gramme_requests_total",
        "type=\"" + type + "\"",
        "operation=\"" + operation + "\"",
        "outcome=\"" + outcome + "\"");
  }

  /** Discarded data since the start of the node, by reason, without expired values. */
  Map<String, Double> losses() {
    Map<String, Double> losses = new TreeMap<>();
    samples.forEach((name, count) -> {
      boolean isLoss = name.startsWith("gramme_data_discarded_total{");
      if (isLoss && !name.contains("versions_expired")) losses.put(name, count);
    });
    return losses;
  }
}
