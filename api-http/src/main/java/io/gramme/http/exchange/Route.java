package io.gramme.http.exchange;

import io.gramme.core.model.Bucket;
import io.gramme.http.exchange.BucketPath.Form;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a path addresses. Permissions, ports and resources all follow this one reading of a path.
 * Names in it may be invalid, and what they name may not exist.
 */
public sealed interface Route {

  /** {@code *}: the server as a whole. */
  record Server() implements Route {}

  /**
   * A path outside of the data, such as {@code /admin/ring}.
   *
   * @param path the decoded path, without a slash at its end; an encoded slash counts as a slash
   */
  record Named(String path) implements Route {

    /** Whether this is another path, or one below it. */
    public boolean isIn(String other) {
      return path.equals(other) || path.startsWith(other + "/");
    }
  }

  /** A path that addresses nothing because of its form, such as {@code /buckets/b/other}. */
  record Nothing(boolean isData) implements Route {}

  /** {@code /types}. */
  record Types() implements Route {}

  /** A part of a bucket type. */
  record OfType(String type, Part part) implements Route {

    /** The parts of a bucket type. */
    public enum Part {
      /** {@code /types/T}. */
      ITSELF,
      /** {@code /types/T/props}. */
      PROPERTIES,
      /** {@code /types/T/buckets}, {@code /buckets} and {@code /riak}. */
      BUCKETS,
      /** {@code /types/T/small-buckets}. */
      SMALL_BUCKETS
    }
  }

  /** A part of a bucket. */
  record OfBucket(BucketPath bucket, Part part) implements Route {

    /** The parts of a bucket. */
    public enum Part {
      /** {@code /riak/B}: the properties and the keys. */
      ITSELF,
      /** {@code .../props}. */
      PROPERTIES,
      /** {@code .../keys}. */
      KEYS,
      /** {@code .../datatypes}. */
      DATATYPES,
      /** {@code .../records}. */
      RECORDS,
      /** {@code .../ranges}. */
      RANGES,
      /** {@code .../batch}. */
      BATCH,
      /** {@code .../indexes}. */
      INDEXES,
      /** {@code .../permissions}. */
      PERMISSIONS,
      /** {@code .../changes}. */
      CHANGES
    }
  }

  /** A key of a bucket. */
  record OfKey(BucketPath bucket, Segment key, Content content) implements Route {

    /** What a path addresses under its key. */
    public enum Content {
      /** {@code .../keys/K} and {@code /riak/B/K}. */
      VALUE,
      /** {@code .../datatypes/K}. */
      DATA_TYPE,
      /** {@code /buckets/B/counters/K}. */
      OLD_COUNTER
    }
  }

  /**
   * An index of a bucket: {@code .../index/NAME/TERM} and {@code .../index/NAME/FROM/TO}.
   *
   * @param terms the segments after the name, at most two
   */
  record OfIndex(BucketPath bucket, Segment index, List<Segment> terms) implements Route {

    public OfIndex {
      terms = List.copyOf(terms);
    }
  }

  /** One declared index of a bucket: {@code .../indexes/NAME}. */
  record OfDeclaration(BucketPath bucket, Segment index) implements Route {}

  /** Whether the path begins with {@code /types}, {@code /buckets} or {@code /riak}. */
  default boolean isData() {
    return !(this instanceof Server || this instanceof Named);
  }

  /** Reads the segments of a path. */
  static Route of(List<Segment> path) {
    if (path.isEmpty()) return new Named("/");
    List<Segment> rest = path.subList(1, path.size());
    return switch (path.get(0).text()) {
      case "types" -> belowTypes(rest);
      case "buckets" -> belowBuckets(Form.PLAIN, Bucket.DEFAULT_TYPE, rest);
      case "riak" -> belowRiak(rest);
      case "" -> new Nothing(false);
      default ->
          new Named(path.stream().map(Segment::text).collect(Collectors.joining("/", "/", "")));
    };
  }

  private static Route belowTypes(List<Segment> rest) {
    if (rest.isEmpty()) return new Types();
    String type = rest.get(0).text();
    if (rest.size() == 1) return new OfType(type, OfType.Part.ITSELF);
    String part = rest.get(1).text();
    if (part.equals("buckets")) return belowBuckets(Form.TYPED, type, rest.subList(2, rest.size()));
    if (part.equals("small-buckets") && rest.size() == 2)
      return new OfType(type, OfType.Part.SMALL_BUCKETS);
    return part.equals("props") && rest.size() == 2
        ? new OfType(type, OfType.Part.PROPERTIES)
        : new Nothing(true);
  }

  private static Route belowBuckets(Form form, String type, List<Segment> rest) {
    if (rest.isEmpty()) return new OfType(type, OfType.Part.BUCKETS);
    if (rest.size() == 1) return new Nothing(true);
    BucketPath bucket = new BucketPath(form, type, rest.get(0));
    String part = rest.get(1).text();
    if (part.equals("index")) return belowIndex(bucket, rest.subList(2, rest.size()));
    if (rest.size() > 3) return new Nothing(true);
    boolean hasKey = rest.size() == 3;
    return switch (part) {
      case "keys" ->
          hasKey
              ? new OfKey(bucket, rest.get(2), OfKey.Content.VALUE)
              : new OfBucket(bucket, OfBucket.Part.KEYS);
      case "datatypes" ->
          hasKey
              ? new OfKey(bucket, rest.get(2), OfKey.Content.DATA_TYPE)
              : new OfBucket(bucket, OfBucket.Part.DATATYPES);
      case "counters" ->
          hasKey && form == Form.PLAIN
              ? new OfKey(bucket, rest.get(2), OfKey.Content.OLD_COUNTER)
              : new Nothing(true);
      case "props" -> hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.PROPERTIES);
      case "records" -> hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.RECORDS);
      case "ranges" -> hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.RANGES);
      case "batch" -> hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.BATCH);
      case "indexes" ->
          hasKey
              ? new OfDeclaration(bucket, rest.get(2))
              : new OfBucket(bucket, OfBucket.Part.INDEXES);
      case "permissions" ->
          hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.PERMISSIONS);
      case "changes" -> hasKey ? new Nothing(true) : new OfBucket(bucket, OfBucket.Part.CHANGES);
      default -> new Nothing(true);
    };
  }

  private static Route belowIndex(BucketPath bucket, List<Segment> rest) {
    return rest.isEmpty() || rest.size() > 3
        ? new Nothing(true)
        : new OfIndex(bucket, rest.get(0), rest.subList(1, rest.size()));
  }

  private static Route belowRiak(List<Segment> rest) {
    if (rest.isEmpty()) return new OfType(Bucket.DEFAULT_TYPE, OfType.Part.BUCKETS);
    BucketPath bucket = new BucketPath(Form.OLD, Bucket.DEFAULT_TYPE, rest.get(0));
    return switch (rest.size()) {
      case 1 -> new OfBucket(bucket, OfBucket.Part.ITSELF);
      case 2 -> new OfKey(bucket, rest.get(1), OfKey.Content.VALUE);
      default -> new Nothing(true);
    };
  }
}
