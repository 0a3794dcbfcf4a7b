package io.gramme.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * The headers of a read that an update sends back: metadata, links, content type and expiry. The
 * {@link Context} has the index entries.
 *
 * @param codec of the update
 */
record KeptHeaders(Codec<?> codec, Options options) {

  static final String CONTENT_TYPE = "content-type";

  /** A node sends it only if the bucket has no TTL. A node of 0.6.0 never does. */
  private static final String KEEP_EXPIRY = "x-gramme-keep-expiry";

  private static final String META = "x-riak-meta-";
  private static final String LINK = "link";

  /** The link to the bucket, which a node adds to each value, has no tag. */
  private static final Pattern TAGGED_LINK =
      Pattern.compile("<[^>]*>\\s*;\\s*riaktag=(\"[^\"]*\"|[^\",]*)");

  private static final Pattern MEDIA_TYPE = Pattern.compile("[^\\s/;,]+/[^\\s/;,]+\\s*(;.*)?");
  private static final Pattern OTHER_CHARSET =
      Pattern.compile("charset=(?!\"?utf-8)", Pattern.CASE_INSENSITIVE);

  /** Siblings give all their links and metadata. For one name, the last sibling decides. */
  List<Header> of(Response read) {
    Map<String, List<Header>> kept = new LinkedHashMap<>();
    Set<String> links = new LinkedHashSet<>();
    for (List<Header> value : values(read)) {
      Map<String, List<Header>> own = new LinkedHashMap<>();
      for (Header header : value) {
        String name = header.getName().toLowerCase(Locale.ROOT);
        if (name.equals(LINK))
          TAGGED_LINK.matcher(header.getValue()).results().forEach(it -> links.add(it.group()));
        else if (isKept(name, header.getValue()))
          own.computeIfAbsent(name, any -> new ArrayList<>())
              .add(new BasicHeader(name, header.getValue()));
      }
      kept.putAll(own);
    }
    options.saying().keySet().forEach(name -> kept.remove(name.toLowerCase(Locale.ROOT)));
    List<Header> headers = new ArrayList<>();
    kept.values().forEach(headers::addAll);
    if (!links.isEmpty()) headers.add(new BasicHeader(LINK, String.join(", ", links)));
    if (!options.saying().containsKey(EncodedValues.EXPIRES_IN))
      read.header(KEEP_EXPIRY).ifPresent(time -> headers.add(new BasicHeader(KEEP_EXPIRY, time)));
    return headers;
  }

  /**
   * A program's own codec can write another format than it has read. Protocol Buffers can store a
   * content type that a write over HTTP must not have.
   */
  private boolean isKept(String name, String text) {
    if (name.startsWith(META)) return !name.equals(WriteTag.HEADER);
    if (name.equals(CONTENT_TYPE) && !MEDIA_TYPE.matcher(text).matches()) return false;
    if (codec instanceof BytesCodec)
      return name.equals(CONTENT_TYPE) || name.equals("content-encoding");
    return name.equals(CONTENT_TYPE)
        && (codec instanceof TextCodec || codec instanceof JsonCodec)
        && !OTHER_CHARSET.matcher(text).find();
  }

  private static List<List<Header>> values(Response read) {
    if (read.status() == HttpStatus.SC_OK) return List.of(List.of(read.head().getHeaders()));
    if (read.status() != HttpStatus.SC_MULTIPLE_CHOICES) return List.of();
    return Multipart.parse(read.header(CONTENT_TYPE).orElse(""), read.body()).parts().stream()
        .filter(part -> !part.isDeleted())
        .map(part ->
            part.headers().entrySet().stream()
                .<Header>map(it -> new BasicHeader(it.getKey(), it.getValue()))
                .toList())
        .toList();
  }
}
