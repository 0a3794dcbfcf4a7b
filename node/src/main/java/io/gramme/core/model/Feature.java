package io.gramme.core.model;

import java.util.Arrays;

/**
 * Something that not every node supports. Nodes report their features to each other, and the ring
 * state stores them. A new feature needs one constant here.
 */
public enum Feature {
  USERS("access", 1, "users and security levels"),
  BATCHES("batches", 1, "several messages in one frame"),
  WRITE_IDENTITIES("identities", 1, "writes that take effect once"),
  INDEXES("indexes", 1, "queries by index"),
  SHARED_SCANS("shared_scans", 1, "one scan of an index for all partitions of a node"),
  /** The entries follow from the records, so the format stays. Earlier versions do not count. */
  FIELD_INDEXES("field_indexes", 1, "indexes on fields"),
  DATA_TYPES("datatypes", 2, "bucket types with a datatype"),
  /**
   * Versions with data types store and repair old counters, so the format stays. Their increment
   * would replace a value that is a sibling of the counter.
   */
  OLD_COUNTERS("counters", 1, "counters under ordinary keys"),
  /** Earlier versions would serve such keys without a consensus round. */
  CONSISTENT_TYPES("consistent", 3, "consistent bucket types"),
  /** Earlier versions store such a type, so the format stays. Their puts would overwrite. */
  PUT_ONCE("put_once", 1, "consistent types in which a put without a context only creates"),
  /** Earlier versions would store records without logging them. */
  CHANGE_FEEDS("changes", 4, "change feeds"),
  /** Earlier versions would ignore these declarations, and have neither _num nor _text. */
  SINGLE_INDEXES("single_indexes", 5, "indexes that are declared one by one"),
  /** Earlier versions would delete such states as damaged, and ignore the lifetime of a bucket. */
  EXPIRING_STATES("expiring_states", 5, "maps, sets and counters that expire"),
  /** It stores nothing, so the format stays. Earlier versions would scan upwards. */
  DESCENDING_QUERIES("descending", 1, "queries in descending order"),
  /** It stores nothing. Earlier versions would end such a list at its second page. */
  QUORUM_LISTS("quorum_lists", 1, "lists of keys from a quorum"),
  /**
   * Earlier versions store the results correctly, so the format stays. They cannot run the changes,
   * and their deletes of an expired value would lose against a renewal.
   */
  PATCH("patch", 1, "renewals, merge patches and increments"),
  /** The results are ordinary values, so the format stays. Earlier versions cannot run them. */
  REDIS("redis", 1, "the commands of Redis clients"),

  /**
   * The results are ordinary values, so the format stays. Earlier versions take them for strings.
   */
  SORTED_SETS("sorted_sets", 1, "sorted sets of Redis clients, and the time in their scripts"),

  /** Earlier versions ignore it, so the format stays. */
  RING_IDENTITY("ring_identity", 1, "the identity of the ring"),

  /** It stores an ordinary ring version, so the format stays. */
  ARBITER("arbiter", 1, "one member that decides between concurrent commits"),
  /** Earlier versions store and drop the writers of a proposal, so the format stays. */
  ANY_COORDINATOR("any_coordinator", 1, "requests that pass over late members"),
  /** It stores nothing. Earlier versions would drop the message. */
  RANGES("ranges", 1, "reads of consecutive records, for export and empty"),

  /**
   * It stores an ordinary ring version, so the format stays. Earlier versions would start no
   * transfer for a partition in which only further replicas change.
   */
  FURTHER_REPLICAS("further_replicas", 1, "fences for an n_val above the N of the ring"),

  /** Nodes do not name it. It follows from the reap mark in their answers to probes. */
  REAP_MARKS("reap_marks", 1, "marks that reveal outdated disks"),
  /** The only feature that depends on the settings of a node: it needs a certificate. */
  TLS("tls", 1, "encrypted connections");

  /** The format that every version reads. */
  public static final int FIRST_FORMAT = 1;

  /** The highest format that this version reads. */
  public static final int LATEST_FORMAT =
      Arrays.stream(values()).mapToInt(Feature::format).max().orElse(FIRST_FORMAT);

  private final String text;
  private final int format;
  private final String description;

  Feature(String text, int format, String description) {
    this.text = text;
    this.format = format;
    this.description = description;
  }

  /** The name in messages and journals. It never changes. */
  public String text() {
    return text;
  }

  /**
   * The wire and disk format of a ring that uses the feature. A feature whose data earlier versions
   * would misread has a higher format than they read, so that they stay out of such a ring.
   */
  public int format() {
    return format;
  }

  /** What the feature adds, for operators. */
  public String description() {
    return description;
  }
}
