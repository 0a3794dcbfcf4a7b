package io.gramme.http.batch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.common.base.CharMatcher;
import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
import io.gramme.cluster.access.Permission;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The body of a batch. Parsed metadata can take many times the size of their text, so it keeps only
 * the position of each write, and reads the write again when it begins. Thread-safe.
 */
final class BatchBody {

  static final int MAX_KEYS = 1_000;

  private static final String FORM =
      "a batch is {\"get\":[KEY,...]} or {\"write\":[{\"key\":KEY,\"value\":VALUE},...]}";
  private static final byte[] BYTE_ORDER_MARK = Blob.utf8("\ufeff").bytes();

  private final JsonFactory json;
  private final long maxValueBytes;
  private final byte[] bytes;
  private final int start;
  private final boolean isEncoded;
  private final List<Blob> keys = new ArrayList<>();
  private final List<Integer> writes = new ArrayList<>();
  private final Set<Permission> permissions = EnumSet.noneOf(Permission.class);

  /**
   * Reads the whole body.
   *
   * @param check returns the reason why a single request would be invalid
   * @throws InvalidBatchException if any part is invalid
   */
  BatchBody(
      Blob body,
      boolean isEncoded,
      long maxValueBytes,
      Function<BatchWrite, Optional<String>> check) {
    // A table of names, or one decoded string, could take several times the memory of the body.
    this.json =
        JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxStringLength(WriteReader.longestText(maxValueBytes))
                    .build())
            .build();
    this.maxValueBytes = maxValueBytes;
    this.bytes = body.bytes();
    this.isEncoded = isEncoded;
    this.start =
        Arrays.mismatch(bytes, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length
            ? BYTE_ORDER_MARK.length
            : 0;
    if (!Utf8.isWellFormed(bytes) || Bytes.contains(bytes, (byte) 0))
      throw new InvalidBatchException("the body must be JSON in UTF-8");
    try (JsonParser parser = parserAt(start)) {
      read(parser, check);
    } catch (IOException e) {
      throw new InvalidBatchException(cause(e));
    }
  }

  List<Blob> keys() {
    return keys;
  }

  /** What the keys need, each one of them. */
  Set<Permission> permissions() {
    return permissions;
  }

  boolean isRead() {
    return writes.isEmpty();
  }

  BatchWrite write(int place) {
    try (JsonParser parser = parserAt(writes.get(place))) {
      parser.nextToken();
      return new WriteReader(parser, new BodyPart(bytes, writes.get(place)), maxValueBytes)
          .read(this::key);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a valid write again", e);
    }
  }

  private void read(JsonParser parser, Function<BatchWrite, Optional<String>> check)
      throws IOException {
    require(parser.nextToken() == JsonToken.START_OBJECT, FORM);
    String kind = String.valueOf(parser.nextFieldName());
    require(
        (kind.equals("get") || kind.equals("write")) && parser.nextToken() == JsonToken.START_ARRAY,
        FORM);
    Set<Blob> written = new HashSet<>();
    BodyPart part = new BodyPart(bytes, start);
    String size = "a batch has 1 to " + MAX_KEYS + " keys";
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      require(keys.size() < MAX_KEYS, size);
      try {
        Blob key = kind.equals("get") ? readKey(parser) : readWrite(parser, part, check);
        require(isRead() || written.add(key), "an earlier write has the same key");
        keys.add(key);
      } catch (InvalidBatchException e) {
        throw new InvalidBatchException(
            e.reason(), kind + "[" + keys.size() + "]: " + e.getMessage());
      }
    }
    require(!keys.isEmpty(), size);
    require(parser.nextToken() == JsonToken.END_OBJECT && parser.nextToken() == null, FORM);
  }

  private Blob readKey(JsonParser parser) throws IOException {
    permissions.add(Permission.GET);
    return key(WriteReader.text(parser, "a key"));
  }

  private Blob readWrite(
      JsonParser parser, BodyPart part, Function<BatchWrite, Optional<String>> check)
      throws IOException {
    writes.add(part.advanceTo(parser.currentTokenLocation()));
    BatchWrite write = new WriteReader(parser, part, maxValueBytes).read(this::key);
    Optional<String> problem = check.apply(write);
    require(problem.isEmpty(), problem.orElse(""));
    permissions.add(write.permission());
    return write.key();
  }

  /** An encoded key is a part of a path, which has only ASCII. */
  private Blob key(String text) {
    require(
        !isEncoded || CharMatcher.ascii().matchesAllOf(text),
        "with encoded=true, a key is percent-encoded");
    Blob key = isEncoded ? PercentCode.decode(text) : Blob.utf8(text);
    require(
        key.size() > 0 && key.size() <= Key.MAX_NAME_BYTES,
        "a key has 1 to " + Key.MAX_NAME_BYTES + " bytes");
    return key;
  }

  private JsonParser parserAt(int offset) throws IOException {
    return json.createParser(
        new InputStreamReader(
            new ByteArrayInputStream(bytes, offset, bytes.length - offset),
            StandardCharsets.UTF_8));
  }

  /** The texts of the library name its settings, and repeat the input. */
  private static String cause(IOException failure) {
    if (!(failure instanceof JsonProcessingException invalid) || invalid.getLocation() == null)
      return "the JSON is nested too deeply, or has a very long name, number or field; send such a value as text";
    JsonLocation at = invalid.getLocation();
    return "invalid JSON near line %d, column %d; %s"
        .formatted(at.getLineNr(), at.getColumnNr(), FORM);
  }

  private static void require(boolean isValid, String sentence) {
    if (!isValid) throw new InvalidBatchException(sentence);
  }
}
