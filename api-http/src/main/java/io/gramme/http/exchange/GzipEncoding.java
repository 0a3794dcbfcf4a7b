package io.gramme.http.exchange;

import io.gramme.core.model.Blob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses response bodies for clients that accept gzip (RFC 1952). The result is a single gzip
 * member, because some clients stop after the first. The plain form remains for values that a
 * client stored with an encoding. Short or incompressible bodies remain plain too, unless the
 * client rejects that form.
 *
 * @param request the request with the client's preference
 */
public record GzipEncoding(Request request) {

  private static final String ENCODING = "Content-Encoding";
  private static final String ACCEPT_ENCODING = "Accept-Encoding";
  private static final String TAG = "ETag";
  private static final String TAG_SUFFIX = "-gzip";
  private static final int MIN_BYTES = 1_024;
  private static final int BUFFER_BYTES = 4 << 10;

  /** The entity tag of the compressed form. Different bytes need a different strong tag. */
  public static String gzipTagOf(String tag) {
    return tag + TAG_SUFFIX;
  }

  /** The entity tag of the plain form, for the tag of either form. */
  public static String plainTagOf(String tag) {
    return tag.endsWith(TAG_SUFFIX) ? tag.substring(0, tag.length() - TAG_SUFFIX.length()) : tag;
  }

  /** The response, compressed if the client prefers that. */
  Response applyTo(Response plain) {
    if (!isNegotiated(plain)) return plain;
    AcceptEncoding accepted = accepted();
    if (accepted.rejectsBoth() && request.isRead() && !plain.isProblem())
      return Response.notAcceptable(ACCEPT_ENCODING, "gzip", "identity");
    Response varying = plain.varyingBy(ACCEPT_ENCODING);
    return isFor(plain, accepted) ? compressed(varying) : varying;
  }

  /** Whether the client receives the compressed form of a response. */
  public boolean isFor(Response plain) {
    return isNegotiated(plain) && isFor(plain, accepted());
  }

  private static boolean isFor(Response plain, AcceptEncoding accepted) {
    return accepted.prefersGzip() && (isCompressible(plain) || accepted.rejectsPlain());
  }

  /** Whether the client rejects a plain body. */
  public boolean rejectsPlain() {
    return accepted().rejectsPlain();
  }

  private AcceptEncoding accepted() {
    return AcceptEncoding.parse(request.headerList(ACCEPT_ENCODING));
  }

  /** Whether the {@code Accept-Encoding} header can change this response. */
  private boolean isNegotiated(Response response) {
    return (isCompressible(response) || hasWeights() && response.variesBy(ACCEPT_ENCODING))
        && response.status() != Status.PARTIAL_CONTENT
        && response.body().size() > 0
        && response.header(ENCODING).isEmpty();
  }

  /** A header without weights rejects no form. */
  private boolean hasWeights() {
    return request.headerList(ACCEPT_ENCODING).indexOf(';') >= 0;
  }

  private static boolean isCompressible(Response response) {
    return response.body().size() >= MIN_BYTES
        && shrinks(response.contentType().toLowerCase(Locale.ROOT));
  }

  private static boolean shrinks(String type) {
    return type.startsWith("text/")
        || type.startsWith("multipart/")
        || type.contains("json")
        || type.contains("xml")
        || type.contains("javascript");
  }

  private static Response compressed(Response plain) {
    Response tagged =
        plain
            .header(TAG)
            .map(tag -> plain.replacing(TAG, '"' + gzipTagOf(tag.replace("\"", "")) + '"'))
            .orElse(plain);
    return tagged.with(ENCODING, "gzip").withBody(compressed(plain.body()));
  }

  /** The default level takes several times as long, on a thread that other requests wait for. */
  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(BodyWriter out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  private static Body compressed(Body plain) {
    BodyWriter bytes = new BodyWriter();
    try (GZIPOutputStream gzip = new QuickGzip(bytes)) {
      for (Blob piece : plain.pieces()) gzip.write(piece.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compress in memory", e);
    }
    return bytes.body();
  }
}
