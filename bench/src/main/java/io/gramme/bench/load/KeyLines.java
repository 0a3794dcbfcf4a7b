package io.gramme.bench.load;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;

/** Prints the keys of a scenario as JSON Lines, from which {@code gramme import} stores them. */
final class KeyLines {

  private final Scenario scenario;
  private final String bucket;
  private final Bodies bodies;
  private final SplittableRandom random = new SplittableRandom();

  KeyLines(Scenario scenario) {
    if (scenario.type().isPresent()
        || !scenario.properties().isEmpty()
        || scenario.write() != WriteForm.PUT)
      throw new IllegalArgumentException(
          "--lines needs a scenario without elements, consistent, write and properties");
    this.scenario = scenario;
    this.bucket = scenario.bucket();
    this.bodies = scenario.bodies();
  }

  void print(PrintWriter out) {
    out.print("{\"gramme_export\":1}\n");
    for (int key = 0; key < scenario.keys(); key++) out.print(line(key));
    out.print("{\"end\":true,\"keys\":" + scenario.keys() + "}\n");
    out.flush();
  }

  private String line(int key) {
    StringBuilder line = new StringBuilder("{\"type\":\"default\",\"bucket\":\"").append(bucket);
    line.append("\",\"key\":\"").append(Request.Kind.WRITE.keyPrefix()).append(key);
    line.append("\",\"siblings\":[{\"content_type\":\"application/octet-stream\",\"indexes\":{");
    for (int index = 0; index < scenario.indexes().entries(); index++) {
      line.append(index == 0 ? "\"" : ",\"").append(IndexUse.name(index));
      line.append("\":[\"").append(scenario.indexes().term(index, key, random)).append("\"]");
    }
    line.append("},\"value_encoding\":\"base64\",\"value\":\"");
    line.append(StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(bodies.next())));
    return line.append("\"}]}\n").toString();
  }
}
