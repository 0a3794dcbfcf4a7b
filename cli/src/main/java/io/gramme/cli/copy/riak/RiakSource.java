package io.gramme.cli.copy.riak;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.importing.KeySet;
import io.gramme.cli.copy.importing.LiveSource;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.copy.riak.KeyFile.Kind;
import io.gramme.cli.copy.riak.KeyFile.Name;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The properties and keys of a running Riak. It first lists all keys into a file, one bucket at a
 * time, because lists are expensive for Riak. The import reads each value when it needs it.
 */
public final class RiakSource implements LiveSource {

  private final RiakOptions options;
  private final Path folder;
  private final ProgressMeter meter;
  private final RiakClient client;
  private final RiakLists lists;
  private final RiakKeys keys;
  private final Map<String, Map<String, Object>> typeProperties = new HashMap<>();
  private Optional<KeyFile> names = Optional.empty();
  private String type = Bucket.DEFAULT_TYPE;
  private Blob bucket = Blob.EMPTY;
  private long total;
  private long returned;

  private RiakSource(RiakOptions options, Path folder, Console console) {
    this.options = options;
    this.folder = folder;
    this.meter = console.meter();
    this.client = new RiakClient(options, console);
    this.lists = new RiakLists(client);
    this.keys = new RiakKeys(client);
  }

  /**
   * Connects, and reads the bucket types.
   *
   * @param folder receives the list of keys
   * @throws StoppedException if Riak does not answer, or lacks a type
   */
  public static RiakSource open(RiakOptions options, Path folder, Console console) {
    RiakSource source = new RiakSource(options, folder, console);
    try {
      for (String type : options.types())
        source.typeProperties.put(type, source.lists.properties(Scope.ofType(type)));
      return source;
    } catch (StoppedException e) {
      source.close();
      throw e;
    }
  }

  @Override
  public String name() {
    return client.name();
  }

  @Override
  public Optional<String> fingerprint() {
    List<String> buckets =
        options.buckets().stream().map(it -> PercentCode.encode(Blob.utf8(it))).toList();
    return Optional.of(name() + " " + options.types() + " " + buckets);
  }

  @Override
  public boolean resume() {
    try {
      openNames();
      return true;
    } catch (IOException missingOrDamaged) {
      return false;
    }
  }

  @Override
  public Optional<Item> next() {
    try {
      if (names.isEmpty()) {
        KeyFile.write(file(), this::list);
        openNames();
      }
      for (Optional<Name> name = names.get().next(); name.isPresent(); name = names.get().next()) {
        Optional<Item> item = itemOf(name.get());
        if (item.isPresent()) return item;
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file() {
    return folder.resolve("riak-keys");
  }

  private void openNames() throws IOException {
    total = KeyFile.countKeys(file());
    names = Optional.of(new KeyFile(file()));
  }

  private void list(Consumer<Name> out) {
    try (KeySet listed = new KeySet(folder)) {
      for (String each : options.types()) {
        out.accept(new Name(Kind.TYPE, Blob.utf8(each)));
        meter.count("listing the buckets of " + each, total, "keys");
        for (Blob name : bucketsOf(each)) {
          out.accept(new Name(Kind.BUCKET, name));
          if (isName(name)) list(new Bucket(each, name), listed, out);
        }
      }
    } finally {
      meter.end();
    }
  }

  /** A list that Riak begins again repeats keys. */
  private void list(Bucket each, KeySet listed, Consumer<Name> out) {
    lists.forEachKey(
        each,
        name -> {
          if (!listed.add(each, name)) return;
          out.accept(new Name(Kind.KEY, name));
          meter.count("listing the keys of Riak", ++total, "keys");
        });
  }

  private Collection<Blob> bucketsOf(String each) {
    return options.buckets().isEmpty()
        ? lists.buckets(each)
        : options.buckets().stream().map(Blob::utf8).toList();
  }

  private static boolean isName(Blob name) {
    return name.size() > 0 && name.size() <= Key.MAX_NAME_BYTES;
  }

  private Optional<Item> itemOf(Name name) {
    return switch (name.kind()) {
      case TYPE -> onType(name.bytes().text());
      case BUCKET -> Optional.of(onBucket(name.bytes()));
      case KEY -> Optional.of(onKey(name.bytes()));
    };
  }

  /** An import of some buckets does not change the defaults of all others. */
  private Optional<Item> onType(String name) {
    type = name;
    if (type.equals(Bucket.DEFAULT_TYPE) && !options.buckets().isEmpty()) return Optional.empty();
    return Optional.of(declared(type));
  }

  /** Riak's name has its effect in Riak, so such a type is consistent here too. */
  private Item.Properties declared(String name) {
    Map<String, Object> values = new HashMap<>(typeProperties.get(name));
    if (BucketProperties.requestsPutOnce(values)) values.put(BucketProperties.PUT_ONCE, true);
    if (BucketProperties.requestsConsistent(values))
      values.putAll(BucketProperties.CONSISTENT_FLAGS);
    return new Item.Properties("", Scope.ofType(name), values);
  }

  @Override
  public List<Item.Properties> declaredTypes() {
    return options.types().stream().map(this::declared).toList();
  }

  /** The type {@code default} can have other properties here, so its buckets name all of theirs. */
  private Item onBucket(Blob name) {
    bucket = name;
    if (!isName(name)) return invalid("a bucket of the type " + type, name);
    Scope scope = new Scope(type, name);
    Map<String, Object> values = lists.properties(scope);
    Map<String, Object> own = new HashMap<>(values);
    own.entrySet().removeAll(typeProperties.get(type).entrySet());
    return new Item.Properties(
        "", scope, type.equals(Bucket.DEFAULT_TYPE) ? values : own, own.keySet());
  }

  private Item onKey(Blob name) {
    returned++;
    if (!isName(name))
      return invalid("a key of the " + RingProperties.nameOf(new Scope(type, bucket)), name);
    return entry(new Key(new Bucket(type, bucket), name));
  }

  private static Item invalid(String origin, Blob name) {
    return new Item.Rejected(
        origin,
        "its name has %d bytes, and this ring accepts 1 to %d: '%s'"
            .formatted(name.size(), Key.MAX_NAME_BYTES, PercentCode.encode(name)));
  }

  @Override
  public Item.Entry entry(Key key) {
    Optional<DataType> dataType =
        BucketProperties.requestedDataType(typeProperties.get(key.bucket().type()));
    return new Item.Entry("", key, () -> keys.read(key, dataType), 0);
  }

  @Override
  public List<String> types() {
    return options.types();
  }

  @Override
  public boolean includes(Bucket other) {
    return options.types().contains(other.type())
        && (options.buckets().isEmpty()
            || options.buckets().stream().map(Blob::utf8).anyMatch(other.name()::equals));
  }

  @Override
  public Optional<ProgressBar> progress() {
    return Optional.of(new ProgressBar(returned, total, "keys"));
  }

  @Override
  public void close() {
    client.close();
    try {
      if (names.isPresent()) names.get().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
