package io.gramme.http.system;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An entry of the resource index, which Riak's clients read.
 *
 * @param name Riak's name of the resource
 * @param path the beginning of its paths
 */
record ResourceIndex(String name, String path) {

  /** Clients use the first path of each name. */
  private static final List<ResourceIndex> ALL =
      List.of(
          new ResourceIndex("riak_kv_wm_bucket_type", "/types"),
          new ResourceIndex("riak_kv_wm_buckets", "/buckets"),
          new ResourceIndex("riak_kv_wm_buckets", "/riak"),
          new ResourceIndex("riak_kv_wm_buckets", "/types"),
          new ResourceIndex("riak_kv_wm_counter", "/buckets"),
          new ResourceIndex("riak_kv_wm_index", "/buckets"),
          new ResourceIndex("riak_kv_wm_index", "/types"),
          new ResourceIndex("riak_kv_wm_keylist", "/buckets"),
          new ResourceIndex("riak_kv_wm_keylist", "/types"),
          new ResourceIndex("riak_kv_wm_object", "/buckets"),
          new ResourceIndex("riak_kv_wm_object", "/riak"),
          new ResourceIndex("riak_kv_wm_object", "/types"),
          new ResourceIndex("riak_kv_wm_ping", "/ping"),
          new ResourceIndex("riak_kv_wm_props", "/buckets"),
          new ResourceIndex("riak_kv_wm_props", "/types"),
          new ResourceIndex("riak_kv_wm_stats", "/stats"));

  static SortedMap<String, String> byName() {
    SortedMap<String, String> paths = new TreeMap<>();
    ALL.forEach(entry -> paths.putIfAbsent(entry.name, entry.path));
    return paths;
  }

  /** The index as a Link header. */
  static String links() {
    return ALL.stream()
        .map(entry -> "<" + entry.path + ">; rel=\"" + entry.name + "\"")
        .collect(Collectors.joining(","));
  }

  static Blob page() {
    return Blob.utf8(
        ALL.stream()
            .map(entry -> "<li><a href=\"" + entry.path + "\">" + entry.name + "</a></li>")
            .collect(Collectors.joining("", "<html><body><ul>", "</ul></body></html>")));
  }
}
