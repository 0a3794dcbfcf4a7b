package io.gramme.pb.key;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.gramme.api.datatypes.DataTypeDocument;
import io.gramme.api.keys.Revision;
import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.Metadata;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.Pair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The versions of a key as a client receives them: sorted by the bytes of their values, as in Riak.
 * They share the stored values. A convergent data type is one value with its JSON document.
 *
 * @param hasValues false for the head, whose values are empty
 * @param isConsistent whether the type is consistent, so that the tag is the revision
 */
record Contents(Siblings siblings, boolean hasValues, boolean isConsistent) {

  /**
   * Each index entry repeats its name, so metadata can be many times as large as their attributes.
   * The budget of responses sees them only after they are in memory.
   */
  private static final int MAX_METADATA_BYTES = 8 << 20;

  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final Comparator<Version> BY_VALUE = Comparator.comparing(Contents::data);

  /** The reply with a response that contains the versions. */
  Reply reply(Function<List<Content>, MessageLite> response) {
    List<Version> versions = new ArrayList<>(DataTypeDocument.asValues(siblings).versions());
    versions.sort(BY_VALUE);
    List<Content> contents = new ArrayList<>(versions.size());
    long metadataBytes = 0;
    for (Version version : versions) {
      Content content = content(version);
      metadataBytes += content.getSerializedSize() - content.getValue().size();
      if (metadataBytes > MAX_METADATA_BYTES)
        return Reply.refused(
            "the metadata of the siblings have more than "
                + MAX_METADATA_BYTES
                + " bytes in one response; read and merge them over HTTP");
      contents.add(content);
    }
    return Reply.of(response.apply(contents));
  }

  private Content content(Version version) {
    long micros = version.time().micros();
    Content.Builder content =
        Content.newBuilder()
            .setValue(hasValues ? Bytes.of(data(version)) : ByteString.EMPTY)
            .setVtag(Bytes.of(tag(version).text()))
            .setLastMod((int) (micros / MICROS_PER_SECOND))
            .setLastModUsecs((int) (micros % MICROS_PER_SECOND));
    if (version.payload() instanceof Value value) add(Metadata.of(value), content);
    else content.setDeleted(true);
    return content.build();
  }

  private Tag tag(Version version) {
    return isConsistent ? Revision.of(siblings).tag() : Tag.of(version.dot());
  }

  private static void add(Metadata metadata, Content.Builder content) {
    ContentType type = metadata.contentType();
    if (type.type().size() > 0) content.setContentType(Bytes.of(type.type()));
    if (type.charset().size() > 0) content.setCharset(Bytes.of(type.charset()));
    if (metadata.encoding().size() > 0) content.setContentEncoding(Bytes.of(metadata.encoding()));
    for (Metadata.Link link : metadata.links())
      content.addLinks(
          Link.newBuilder()
              .setBucket(Bytes.of(link.bucket()))
              .setKey(Bytes.of(link.key()))
              .setTag(Bytes.of(link.tag())));
    for (Metadata.Pair pair : metadata.userMetadata())
      content.addUsermeta(pair(pair.name(), pair.value()));
    for (IndexEntry entry : metadata.indexes())
      content.addIndexes(pair(entry.index(), entry.term()));
  }

  private static Pair pair(Blob key, Blob value) {
    return Pair.newBuilder().setKey(Bytes.of(key)).setValue(Bytes.of(value)).build();
  }

  private static Blob data(Version version) {
    return version.payload() instanceof Value value ? value.data() : Blob.EMPTY;
  }
}
