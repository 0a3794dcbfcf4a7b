package io.gramme.cluster.access;

import java.util.Arrays;
import java.util.Optional;

/** A right of a user. The names are those of Riak, without the name of Riak's component. */
public enum Permission {
  GET("riak_kv.get"),
  PUT("riak_kv.put"),
  DELETE("riak_kv.delete"),
  LIST_KEYS("riak_kv.list_keys"),
  LIST_BUCKETS("riak_kv.list_buckets"),
  GET_BUCKET("riak_core.get_bucket"),
  SET_BUCKET("riak_core.set_bucket"),
  GET_BUCKET_TYPE("riak_core.get_bucket_type"),
  SET_BUCKET_TYPE("riak_core.set_bucket_type"),
  INDEX("riak_kv.index"),
  /** Stored for tools that grant it, as those for search. No request needs them. */
  MAPREDUCE("riak_kv.mapreduce"),
  GET_PREFLIST("riak_kv.get_preflist"),
  SEARCH_ADMIN("search.admin"),
  SEARCH_QUERY("search.query"),
  /** Read the state of the ring and of its nodes. */
  OBSERVE("observe"),
  /** Change the ring and its nodes. */
  OPERATE("operate"),
  /** Change users, grants and security levels. */
  SECURE("secure");

  private final String riakName;
  private final String text;

  Permission(String riakName) {
    this.riakName = riakName;
    this.text = riakName.replaceFirst("^riak_[a-z]+\\.", "");
  }

  /** The name for operators, for example {@code list_keys}. */
  public String text() {
    return text;
  }

  /** The name in Riak; the same as {@link #text} if Riak has no such permission. */
  public String riakName() {
    return riakName;
  }

  /** Whether it can be granted only on everything, because no request for it names a bucket. */
  public boolean needsAny() {
    return compareTo(OBSERVE) >= 0;
  }

  /** The permission with one of its two names; empty if there is none. */
  public static Optional<Permission> parse(String name) {
    return Arrays.stream(values())
        .filter(each -> each.text.equals(name) || each.riakName.equals(name))
        .findFirst();
  }
}
