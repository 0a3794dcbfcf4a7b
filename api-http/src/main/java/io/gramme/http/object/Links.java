package io.gramme.http.object;

import io.gramme.api.metadata.LinkText;
import io.gramme.core.model.Bucket;
import io.gramme.http.exchange.BucketPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The links that a client stores with a value, unchanged.
 *
 * @param entries the links in the order of the header
 */
public record Links(List<String> entries) {

  private static final Pattern UP_LINK = Pattern.compile("<([^>]+)>\\s*;\\s*rel=\"?up\"?\\s*");

  public Links {
    entries = List.copyOf(entries);
  }

  /**
   * Parses a Link header. A link to the value's own bucket is dropped, because the server adds it
   * to every response, and clients send the headers of a response back.
   *
   * @return empty if an entry is neither such a link nor a tagged link to a key
   */
  public static Optional<Links> parse(String header, BucketPath path) {
    List<String> entries = new ArrayList<>();
    for (String entry : split(header)) {
      Matcher up = UP_LINK.matcher(entry);
      if (LinkText.isValid(entry)) entries.add(entry);
      else if (!up.matches() || !isOwnBucket(up.group(1), path)) return Optional.empty();
    }
    return Optional.of(new Links(entries));
  }

  private static boolean isOwnBucket(String target, BucketPath path) {
    String bucket = path.bucket().encoded();
    return target.equals("/buckets/" + bucket)
        || target.equals("/riak/" + bucket)
        || target.equals("/types/" + path.type() + "/buckets/" + bucket);
  }

  /**
   * A stored link in the form of the requested path: {@code /riak/B/K} is the older form of {@code
   * /buckets/B/keys/K}. A key of another bucket type has no older form.
   */
  static String shown(String link, BucketPath.Form form) {
    boolean isOld = link.startsWith("</riak/");
    if (isOld == (form == BucketPath.Form.OLD)) return link;
    int end = link.indexOf('>');
    String[] parts = link.substring(2, end).split("/");
    String rest = link.substring(end);
    if (isOld) return "</buckets/" + parts[1] + "/keys/" + parts[2] + rest;
    boolean isDefault = parts.length == 4 || parts[1].equals(Bucket.DEFAULT_TYPE);
    String bucket = parts[parts.length - 3];
    return isDefault ? "</riak/" + bucket + "/" + parts[parts.length - 1] + rest : link;
  }

  /** Splits the header at commas outside targets and quotes. */
  private static List<String> split(String header) {
    List<String> entries = new ArrayList<>();
    boolean isQuoted = false;
    boolean isInTarget = false;
    int from = 0;
    for (int i = 0; i < header.length(); i++) {
      char c = header.charAt(i);
      if (c == '"' && !isInTarget) isQuoted = !isQuoted;
      else if (c == '<' && !isQuoted) isInTarget = true;
      else if (c == '>' && !isQuoted) isInTarget = false;
      else if (c == ',' && !isQuoted && !isInTarget) {
        entries.add(header.substring(from, i).strip());
        from = i + 1;
      }
    }
    entries.add(header.substring(from).strip());
    entries.removeIf(String::isEmpty);
    return entries;
  }
}
