package io.gramme.cli.copy.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.metadata.ContentType;
import io.gramme.api.metadata.IndexEntry;
import io.gramme.api.metadata.Metadata;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.lines.ExportLines;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The reader of an export returns what the writer has received. */
class ExportLinesProperties {

  /** Each character stands for one byte. */
  private static final List<String> PIECES =
      List.of(
          "a",
          "X-Riak-Meta-",
          "; charset=",
          ", ",
          " ",
          "\"",
          "%41",
          "+",
          "/",
          ">",
          "\\",
          "\0",
          "\r\n",
          "\u00c3\u00a4",
          "\u00f0\u009f\u0098\u0080",
          "\u00ef\u00bf\u00bd",
          "\u00e9");

  private static final List<String> JSON =
      List.of(
          "{\"a\": 1.10,\"b\":\"\\ud800ä\"}",
          "[1e400 ]",
          "{}\n",
          " {}",
          "{}{}",
          "{\"a\":1,\"a\":2}",
          "\"a\"",
          "{\n}",
          "[1,]",
          "[[]",
          "[".repeat(2_000) + "]".repeat(2_000));

  private Random random;

  @Property(tries = 500)
  void keepsEveryByte(@ForAll long seed) {
    random = new Random(seed);
    Key key = new Key(new Bucket("t", name()), name());
    Content content =
        switch (random.nextInt(5)) {
          case 0 -> new Content.Typed(DataType.MAP, valueOf(DataType.MAP));
          case 1 ->
              new Content.Mixed(
                  new Content.Typed(DataType.COUNTER, valueOf(DataType.COUNTER)), values());
          default -> values();
        };
    String line = ExportLines.of(key, content);

    assertThat(line).doesNotContain("\n", "\r");
    assertThat(ReadFile.of(line).items())
        .as(line)
        .singleElement()
        .isInstanceOfSatisfying(
            Item.Entry.class,
            entry -> {
              assertThat(entry.key()).isEqualTo(key);
              assertThat(entry.content().get()).as(line).isEqualTo(content);
            });
  }

  private Content.Values values() {
    List<Content.Sibling> siblings = new ArrayList<>();
    Optional<HybridTime> time = Optional.of(HybridTime.ofMicros(random.nextLong(1L << 52)));
    do siblings.add(new Content.Sibling(value(), time));
    while (random.nextInt(3) == 0);
    if (random.nextInt(3) == 0) siblings.add(new Content.Sibling(new Tombstone(), time));
    return new Content.Values(siblings);
  }

  private Value value() {
    boolean isJson = random.nextBoolean();
    Blob index = Blob.utf8(random.nextBoolean() ? "i_bin" : "\n_bin");
    Metadata metadata =
        new Metadata(
            new ContentType(isJson ? Blob.utf8("application/json") : bytes(), bytes()),
            bytes(),
            some(() -> new Metadata.Link(bytes(), bytes(), bytes())),
            some(() ->
                new Metadata.Pair(
                    random.nextBoolean() ? Blob.utf8("X-Riak-Meta-A") : bytes(), bytes())),
            some(() -> new IndexEntry(index, bytes())));
    return metadata
        .toValue(isJson ? Blob.utf8(JSON.get(random.nextInt(JSON.size()))) : bytes())
        .expiring(
            random.nextBoolean() ? Expiry.NEVER : new Expiry.At(1 + random.nextLong(1L << 45)));
  }

  private DataValue valueOf(DataType type) {
    return switch (type) {
      case COUNTER, HLL -> new DataValue.Number(new BigInteger(70, random).negate());
      case SET, GSET ->
          new DataValue.Elements(some(this::bytes).stream().distinct().sorted().toList());
      case REGISTER -> new DataValue.Text(bytes());
      case FLAG -> new DataValue.Flag(random.nextBoolean());
      case MAP -> {
        SortedMap<Field, DataValue> fields = new TreeMap<>();
        for (DataType each : DataType.values())
          if (each.isForFields() && random.nextBoolean())
            fields.put(Field.of(name(), each), valueOf(each));
        yield new DataValue.Fields(fields);
      }
    };
  }

  private <T> List<T> some(Supplier<T> one) {
    return Stream.generate(one).limit(random.nextInt(3)).toList();
  }

  private Blob name() {
    Blob name = bytes();
    return name.size() > 0 ? name : name();
  }

  private Blob bytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String piece : some(() -> PIECES.get(random.nextInt(PIECES.size()))))
      bytes.writeBytes(piece.getBytes(StandardCharsets.ISO_8859_1));
    return Blob.wrap(bytes.toByteArray());
  }
}
