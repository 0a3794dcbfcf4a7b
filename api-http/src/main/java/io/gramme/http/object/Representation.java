package io.gramme.http.object;

import io.gramme.api.metadata.Metadata;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.ShownState.Form;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The stored versions of a key in the form that a client receives.
 *
 * @param path the path of the request
 * @param siblings the versions, at least one
 * @param context the context that covers all versions
 * @param nowMillis the time since 1970, by which the remaining lifetime is computed
 * @param isSandboxed whether browsers must not run scripts in stored values
 */
record Representation(
    BucketPath path, Siblings siblings, Context context, long nowMillis, boolean isSandboxed) {

  static final String MULTIPART = "multipart/mixed";

  private static final String NO_TYPE = "application/octet-stream";
  private static final String DELETED = "X-Riak-Deleted";
  private static final String LAST_MODIFIED = "Last-Modified";

  private static final Header NO_SNIFFING = new Header("X-Content-Type-Options", "nosniff");
  private static final Header SANDBOX = new Header("Content-Security-Policy", "sandbox");
  private static final Header VARY_BY_ENCODING = new Header("Vary", "Accept-Encoding");
  private static final Header VARY_BY_FORM = new Header("Vary", "Accept, Accept-Encoding");

  /** The only version, or the sibling with the requested tag. */
  Optional<Version> chosen(Optional<String> tag) {
    if (siblings.size() == 1) return Optional.of(siblings.versions().get(0));
    return siblings.versions().stream()
        .filter(version -> tag.filter(Tag.of(version.dot()).text()::equals).isPresent())
        .findFirst();
  }

  /** One version with its metadata. */
  Response single(Version version) {
    List<Header> headers = new ArrayList<>();
    headers.add(contextHeader());
    headers.add(new Header("ETag", Tag.of(version.dot()).quoted()));
    headers.add(lastModified(version.time().millis()));
    if (version.isTombstone()) headers.add(new Header(DELETED, "true"));
    List<String> links = links(version);
    links.add(bucketLink());
    headers.add(new Header(Attributes.LINK, String.join(", ", links)));
    addLifetime(version, headers);
    headers.addAll(metadata(version));
    if (!isEncoded(version)) headers.add(VARY_BY_ENCODING);
    addProtection(headers);
    return new Response(200, contentType(version), headers, data(version));
  }

  /** 204 with what the writer of a version needs to replace it, and to do so before it expires. */
  Response withoutBody(Version version, String contentType) {
    List<Header> headers = new ArrayList<>(List.of(contextHeader()));
    addLifetime(version, headers);
    return new Response(204, contentType, headers, Blob.EMPTY);
  }

  /** 300 with the tags of the siblings, one per line. */
  Response list() {
    StringBuilder lines = new StringBuilder("Siblings:\n");
    for (Version version : siblings.versions())
      lines.append(Tag.of(version.dot()).text()).append('\n');
    return choices(Form.LIST, Response.TEXT, Body.of(Blob.utf8(lines.toString())));
  }

  /** 300 with all siblings as one JSON document. */
  Response json() {
    SiblingsDocument document = new SiblingsDocument(path, siblings, context, nowMillis);
    return choices(Form.JSON, Response.JSON, document.body());
  }

  /**
   * 300 with all siblings as parts of one body, which refers to the stored values without a copy.
   */
  Response multipart() {
    String boundary = Tag.random().text();
    List<Blob> pieces = new ArrayList<>();
    for (Version version : siblings.versions()) {
      pieces.add(partHead(boundary, version));
      pieces.add(data(version));
    }
    pieces.add(Blob.utf8("\r\n--" + boundary + "--\r\n"));
    return choices(Form.MULTIPART, MULTIPART + "; boundary=" + boundary, Body.of(pieces));
  }

  private Blob partHead(String boundary, Version version) {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    write(head, "\r\n--" + boundary + "\r\n");
    for (Header header : partHeaders(version)) {
      write(head, header.name() + ": ");
      head.writeBytes(header.textBytes());
      write(head, "\r\n");
    }
    write(head, "\r\n");
    return Blob.wrap(head.toByteArray());
  }

  /** 404 for a key that has only tombstones. */
  Response deleted() {
    return new Response(
            404,
            Response.TEXT,
            List.of(contextHeader(), new Header(DELETED, "true")),
            Blob.utf8("not found\n"))
        .because(ErrorReason.NOT_FOUND);
  }

  private Response choices(Form form, String contentType, Body body) {
    ShownState state = new ShownState(siblings, context, nowMillis);
    List<Header> headers = new ArrayList<>();
    headers.add(contextHeader());
    headers.add(new Header("ETag", state.tag(form).quoted()));
    headers.add(new Header(LAST_MODIFIED, state.modified().text()));
    headers.add(VARY_BY_FORM);
    if (form != Form.LIST) addProtection(headers);
    return new Response(300, contentType, headers, body);
  }

  /**
   * Headers that prevent a browser from guessing the type of a stored value, or running it as this
   * site.
   */
  private void addProtection(List<Header> headers) {
    headers.add(NO_SNIFFING);
    if (isSandboxed) headers.add(SANDBOX);
  }

  private List<Header> partHeaders(Version version) {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header("Content-Type", contentType(version)));
    List<Header> metadata = metadata(version);
    metadata.stream().filter(header -> header.isNamed(Attributes.ENCODING)).forEach(headers::add);
    List<String> links = links(version);
    links.add(0, bucketLink());
    headers.add(new Header(Attributes.LINK, String.join(", ", links)));
    headers.add(new Header("Etag", Tag.of(version.dot()).text()));
    headers.add(lastModified(version.time().millis()));
    if (version.isTombstone()) headers.add(new Header(DELETED, "true"));
    addLifetime(version, headers);
    metadata.stream().filter(header -> !header.isNamed(Attributes.ENCODING)).forEach(headers::add);
    return headers;
  }

  private void addLifetime(Version version, List<Header> headers) {
    secondsLeft(version, nowMillis)
        .ifPresent(left -> headers.add(new Header(ParsedWrite.EXPIRES_IN, String.valueOf(left))));
  }

  /** The time until the value of a version expires. */
  static OptionalLong secondsLeft(Version version, long nowMillis) {
    return version.payload() instanceof Value value
        ? value.expiry().secondsLeft(nowMillis)
        : OptionalLong.empty();
  }

  /** The metadata headers. Links are not included, because they share one header. */
  private static List<Header> metadata(Version version) {
    List<Header> headers = new ArrayList<>();
    for (Attribute attribute : Metadata.shown(attributes(version))) {
      Header header = new Header(attribute.name(), attribute.text());
      if (header.isNamed(Attributes.ENCODING)
          || header.startsWith(Attributes.META)
          || header.startsWith(Attributes.INDEX)) headers.add(header);
    }
    return headers;
  }

  /**
   * Whether the client stored the value with a content encoding. The server then always sends it
   * so.
   */
  private static boolean isEncoded(Version version) {
    for (Attribute attribute : attributes(version))
      if (attribute.name().equals(Attributes.ENCODING)) return true;
    return false;
  }

  private List<String> links(Version version) {
    List<String> links = new ArrayList<>();
    for (Attribute attribute : attributes(version))
      if (attribute.name().equals(Attributes.LINK))
        links.add(Links.shown(attribute.text(), path.form()));
    return links;
  }

  private static List<Attribute> attributes(Version version) {
    return version.payload() instanceof Value value ? value.attributes() : List.of();
  }

  private static Blob data(Version version) {
    return version.payload() instanceof Value value ? value.data() : Blob.EMPTY;
  }

  /** The stored content type, or a default for tombstones. */
  static String contentType(Version version) {
    return version.payload() instanceof Value value && !value.contentType().isEmpty()
        ? value.contentType()
        : NO_TYPE;
  }

  private Header contextHeader() {
    return new Header(ParsedWrite.CONTEXT, context.encoded());
  }

  private String bucketLink() {
    return "<" + path.linkPath() + ">; rel=\"up\"";
  }

  private Header lastModified(long millis) {
    return new Header(LAST_MODIFIED, ShownState.modified(millis, nowMillis).text());
  }

  private static void write(ByteArrayOutputStream out, String text) {
    out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
  }
}
