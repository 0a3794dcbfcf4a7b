package io.gramme.api.metadata;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The text of a stored link, such as {@code </buckets/B/keys/K>; riaktag="TAG"}.
 *
 * @param text a valid link to a key, in any form of path
 */
public record LinkText(String text) {

  private static final String TAG = "riaktag=";
  private static final String SEGMENT = "[^/>]+";
  private static final Pattern KEY_LINK =
      Pattern.compile(
          String.join(SEGMENT, "</(?:riak/", "/", "|(?:types/", "/)?buckets/", "/keys/", ")>")
              + "\\s*;\\s*riaktag=(?:\"[^\"]*\"|[^\";]*+)\\s*");

  /** Whether a text is a tagged link to a key. */
  public static boolean isValid(String text) {
    return KEY_LINK.matcher(text).matches();
  }

  /** The text of a link with a bucket and a key. Riak percent-encodes the tag too. */
  static LinkText of(Metadata.Link link) {
    return new LinkText(
        "</buckets/"
            + PercentCode.encode(link.bucket())
            + "/keys/"
            + PercentCode.encode(link.key())
            + ">; "
            + TAG
            + '"'
            + PercentCode.encode(link.tag())
            + '"');
  }

  /** The path of the key. */
  public String path() {
    return text.substring(1, text.indexOf('>'));
  }

  /** The tag, without quotes. */
  public String tag() {
    int from = text.indexOf(TAG, text.indexOf('>')) + TAG.length();
    return text.substring(from).strip().replace("\"", "");
  }

  /** The names in the link. A bucket type in the path is not among them. */
  Metadata.Link toLink() {
    String[] parts = path().split("/");
    String bucket = parts[text.startsWith("</riak/") ? parts.length - 2 : parts.length - 3];
    return new Metadata.Link(decode(bucket), decode(parts[parts.length - 1]), decode(tag()));
  }

  /** A client of HTTP may have left bytes above ASCII unescaped. */
  private static Blob decode(String part) {
    StringBuilder escaped = new StringBuilder();
    for (byte b : HeaderSyntax.bytes(part).bytes()) {
      if (b >= 0) escaped.append((char) b);
      else escaped.append('%').append(HexFormat.of().toHexDigits(b));
    }
    return PercentCode.decode(escaped.toString());
  }
}
