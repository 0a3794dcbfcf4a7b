package io.gramme.antientropy;

import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.buckets.RaisedReplicas;
import io.gramme.codec.PercentCode;
import io.gramme.model.Blob;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link RaisedReplicas} of a node over a restart, in a file that earlier versions
 * ignore. Each line has the former number, the type and the bucket. No data depend on the file, so
 * its faults are only warnings. Not thread-safe.
 */
public final class RaisedReplicasFile {

  private static final Logger LOG = LoggerFactory.getLogger(RaisedReplicasFile.class);
  private static final Pattern LINE = Pattern.compile("(?m)^([1-9]\\d?) (\\S+) (\\S*)$");

  private final DurableFile file;
  private RaisedReplicas stored = RaisedReplicas.NONE;
  private boolean isFailing;

  public RaisedReplicasFile(Path dataDirectory) {
    this.file = new DurableFile(dataDirectory.resolve("raised-replicas"));
  }

  RaisedReplicas read() {
    Map<Scope, Integer> former = new HashMap<>();
    try {
      Matcher line = LINE.matcher(file.exists() ? file.text() : "");
      while (line.find())
        former.put(
            new Scope(PercentCode.decode(line.group(2)).text(), PercentCode.decode(line.group(3))),
            Integer.valueOf(line.group(1)));
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Cannot read the buckets with new replicas from {}: {}", file.path(), e.toString());
    }
    stored = new RaisedReplicas(former);
    return stored;
  }

  /** Writes only what differs from the file. After a failure, the next call tries again. */
  void store(RaisedReplicas raised) {
    if (raised.equals(stored)) return;
    try {
      file.replace(
          raised.former().entrySet().stream()
              .map(each -> line(each.getKey(), each.getValue()))
              .collect(Collectors.joining()));
      stored = raised;
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) LOG.warn("Cannot write {}, will retry: {}", file.path(), e.toString());
      isFailing = true;
    }
  }

  private static String line(Scope scope, int replicas) {
    String type = PercentCode.encode(Blob.utf8(scope.type()));
    return replicas + " " + type + " " + PercentCode.encode(scope.bucket()) + "\n";
  }
}
