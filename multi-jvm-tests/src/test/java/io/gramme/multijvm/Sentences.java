package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the sentences of the overview with the responses that clients receive, in buckets with
 * several quorums. Each bucket has keys in every partition.
 */
final class Sentences {

  private static final String PLAIN = "plain";
  private static final String OVERVIEW = "/admin/overview";

  /** No sentence names more than five of them. */
  private static final Map<String, String> BUCKETS =
      Map.of(
          "single", "{\"n_val\":1}",
          "all-writes", "{\"n_val\":4,\"w\":4,\"r\":1}",
          "all-reads", "{\"r\":3,\"pw\":2}",
          "strict", "{\"n_val\":2,\"r\":1,\"gramme_strict_quorum\":true}",
          "careful", "{\"notfound_ok\":false,\"r\":1,\"w\":1,\"n_val\":2}");

  /** A type whose keys are counters. Its bucket has the same name. */
  private static final String COUNTERS = "counters";

  private static final Pattern FAILING =
      Pattern.compile("Requests for some keys|All (requests|reads|writes) fail");
  private static final Pattern SENTENCE =
      Pattern.compile("((?:Reads|Writes|Listings)[a-z ]*?) in ([^.]*)\\.");
  private static final int UNAVAILABLE = 503;

  /** One key of each partition. */
  private record Keys(
      List<ObjectPath> stored, List<ObjectPath> missing, List<ObjectPath> written) {}

  private final Map<String, Keys> keys = new TreeMap<>();

  /** Creates the buckets and their keys. */
  Sentences(Jvms jvms, int partitions) {
    StoreClient client = jvms.node(1).client();
    BUCKETS.forEach(client::putProperties);
    for (NodeProcess node : jvms.all())
      for (String bucket : BUCKETS.keySet())
        Waiting.that(node + " has the properties of " + bucket)
            .until(() -> node.client().properties(bucket).equals(client.properties(bucket)));
    createCounters(jvms);
    List<String> buckets = new ArrayList<>(BUCKETS.keySet());
    buckets.addAll(List.of(PLAIN, COUNTERS));
    for (String bucket : buckets) {
      Keys some =
          new Keys(
              paths(bucket, "stored", partitions),
              paths(bucket, "missing", partitions),
              paths(bucket, "written", partitions));
      for (ObjectPath path : some.stored())
        assertThat(write(client, path.with("pw", "all"))).isTrue();
      keys.put(bucket, some);
    }
    awaitFilledReplicas(jvms);
  }

  /**
   * One bucket has raised its {@code n_val}. Until its new replicas are known to be filled, the
   * overview also warns of failures that only keys from before the rise can have.
   */
  private static void awaitFilledReplicas(Jvms jvms) {
    for (NodeProcess node : jvms.all())
      Waiting.that(node + " knows that all replicas are filled")
          .until(() -> !node.client().object(OVERVIEW).toString().contains("replicas_unfilled"));
  }

  private static void createCounters(Jvms jvms) {
    String type = "/types/" + COUNTERS;
    String properties = "{\"props\":{\"datatype\":\"counter\",\"pw\":2,\"r\":1}}";
    Waiting.that("all members support data types")
        .until(() -> jvms.node(1).client().post(type, properties).isAcknowledged());
    for (NodeProcess node : jvms.all())
      Waiting.that(node + " has the type " + COUNTERS)
          .until(() -> node.client().send(node.client().request(type + "/props")).status() == 200);
  }

  /** Stores a value, or increments a counter. */
  private static boolean write(StoreClient client, ObjectPath path) {
    NodeResponse response =
        path.type().equals(COUNTERS)
            ? client.post(path.path().replace("/keys/", "/datatypes/"), "1")
            : client.put(path, "milk");
    return response.isAcknowledged();
  }

  private static List<ObjectPath> paths(String bucket, String prefix, int partitions) {
    Ring ring = Ring.of(RingVersion.first(List.of(Member.of(new NodeId("any"))), partitions, 1));
    Map<Integer, ObjectPath> paths = new TreeMap<>();
    Bucket typed = new Bucket(typeOf(bucket), Blob.utf8(bucket));
    for (int i = 0; paths.size() < partitions; i++)
      paths.put(
          ring.partitionOf(new Key(typed, Blob.utf8(prefix + i))),
          new ObjectPath(typed.type(), bucket, prefix + i, ""));
    return List.copyOf(paths.values());
  }

  private static String typeOf(String bucket) {
    return bucket.equals(COUNTERS) ? COUNTERS : Bucket.DEFAULT_TYPE;
  }

  /** The words for a bucket in a sentence. */
  private static String nameOf(String bucket) {
    if (bucket.equals(PLAIN)) return "default quorums";
    return (bucket.equals(COUNTERS) ? "bucket type " : "bucket ") + bucket + " (";
  }

  /**
   * Waits until the overview of a node states exactly the failures that its clients have.
   *
   * @param problem the kind of a problem that the fault causes; empty without a fault
   * @return the failures, each with its bucket
   */
  Set<String> awaitTrue(NodeProcess node, String problem) {
    Set<String> observed = new TreeSet<>();
    Waiting.that(node + " states what its clients receive")
        .untilAsserted(() -> {
          Map<String, Object> overview = node.client().object(OVERVIEW);
          if (!problem.isEmpty()) assertThat(overview.toString()).contains("kind=" + problem);
          Set<String> stated = stated(overview);
          observed.clear();
          keys.forEach((bucket, some) -> observe(node.client(), bucket, some, stated, observed));
          assertThat(stated).as("%s", overview.get("problems")).isEqualTo(observed);
          assertThat(FAILING.matcher(overview.get("headline").toString()).find())
              .isEqualTo(!observed.isEmpty());
          if (!observed.isEmpty()) assertThat(overview.toString()).doesNotContain("not affected");
        });
    return observed;
  }

  private Set<String> stated(Map<String, Object> overview) {
    Set<String> stated = new TreeSet<>();
    for (Object problem : (List<?>) overview.get("problems")) {
      Matcher sentence = SENTENCE.matcher(((Map<?, ?>) problem).get("effect").toString());
      while (sentence.find())
        for (String bucket : keys.keySet()) {
          String name = nameOf(bucket);
          if (sentence.group(2).contains(name) || sentence.group(2).equals("all buckets"))
            stated.add(bucket + ": " + sentence.group(1));
        }
    }
    return stated;
  }

  /** Whether a read fails for a new disk depends on what the repair has copied so far. */
  private static void observe(
      StoreClient client, String bucket, Keys some, Set<String> stated, Set<String> observed) {
    Predicate<ObjectPath> readFails = path -> client.get(path).status() == UNAVAILABLE;
    List<String> failures = new ArrayList<>();
    if (stated.stream().anyMatch(each -> each.startsWith(bucket + ": Reads can fail")))
      add(failures, "Reads can fail", some.missing(), readFails);
    else if (!add(failures, "Reads fail", some.stored(), readFails))
      add(failures, "Reads of missing keys fail", some.missing(), readFails);
    add(failures, "Writes fail", some.written(), path -> !write(client, path));
    String listing = "/types/" + typeOf(bucket) + "/buckets/" + bucket + "/keys?keys=true";
    if (client.send(client.request(listing)).status() != 200)
      failures.add("Listings are incomplete");
    failures.forEach(failure -> observed.add(bucket + ": " + failure));
  }

  private static boolean add(
      List<String> failures,
      String words,
      Collection<ObjectPath> paths,
      Predicate<ObjectPath> fails) {
    long count = paths.stream().filter(fails).count();
    return count > 0
        && failures.add(words + (count == paths.size() ? " for all keys" : " for some keys"));
  }
}
