package io.gramme.core.index;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.HeaderText;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds the terms of stored values, in their attributes and their declared fields. It skips invalid
 * names and terms, so that a replica can store any record that a peer sends.
 */
public final class RecordTerms {

  /** The expiry of a term that a value without expiry has. */
  public static final long NEVER = 0;

  /** The maximum of {@link #storedBytes(Key, Value)} for the write of a client: 1 MiB. */
  public static final int MAX_BYTES = 1 << 20;

  /** The size of a stored entry without its names and its term. */
  private static final int ENTRY_BYTES = 24;

  private RecordTerms() {}

  /** The terms in the attributes of a value, each once. */
  public static SortedSet<IndexTerm> of(Value value) {
    SortedSet<IndexTerm> terms = new TreeSet<>();
    forEach(value, terms::add);
    return terms;
  }

  /**
   * The terms of all values that a client receives, each with the latest expiry of its values: in
   * milliseconds since 1970, or {@link #NEVER}. The state of a data type hides all values.
   */
  public static SortedMap<IndexTerm, Long> of(Key key, Siblings siblings, FieldIndexes declared) {
    return of(key, siblings, declared, () -> {});
  }

  /**
   * The same terms.
   *
   * @param onMiss runs if a declared index may lack terms: see {@link FieldMiss}
   */
  public static SortedMap<IndexTerm, Long> of(
      Key key, Siblings siblings, FieldIndexes declared, Runnable onMiss) {
    if ((declared.isEmpty() && !hasTerms(siblings)) || siblings.dataType().isPresent())
      return Collections.emptySortedMap();
    SortedMap<IndexTerm, Long> terms = new TreeMap<>();
    FieldTerms fields = new FieldTerms(key, declared);
    for (Version version : siblings.distinct().versions()) {
      Long expiry = version.expiresMillis().orElse(NEVER);
      if (!(version.payload() instanceof Value value)) continue;
      Consumer<IndexTerm> add = term -> terms.merge(term, expiry, RecordTerms::later);
      forEach(value, add);
      fields.forEach(value.data(), add);
      for (IndexName index : fields.excess().keySet())
        add.accept(new IndexTerm(IndexName.EXCESS, new Term(index.bytes())));
    }
    if (fields.miss().isPresent()) onMiss.run();
    return terms;
  }

  /** The size of the entries of a value on disk. Each repeats bucket, index and key. */
  public static long storedBytes(Key key, Value value) {
    long bytes = 0;
    for (IndexTerm term : of(value)) bytes += storedBytes(key, term);
    return bytes;
  }

  /** The size of one entry on disk. A zero byte in a name or a term adds one more. */
  public static long storedBytes(Key key, IndexTerm term) {
    return (long) ENTRY_BYTES
        + key.bucket().type().length()
        + key.bucket().name().size()
        + term.index().bytes().size()
        + term.term().bytes().size()
        + key.name().size();
  }

  private static long later(long one, long other) {
    return one == NEVER || other == NEVER ? NEVER : Math.max(one, other);
  }

  /** Every write of a record without terms ends here. */
  private static boolean hasTerms(Siblings siblings) {
    for (Version version : siblings.versions()) {
      if (!(version.payload() instanceof Value value)) continue;
      for (Attribute attribute : value.attributes())
        if (isPlain(attribute) || isEscaped(attribute)) return true;
    }
    return false;
  }

  private static boolean isPlain(Attribute attribute) {
    return attribute.name().startsWith(Attributes.INDEX);
  }

  private static boolean isEscaped(Attribute attribute) {
    return attribute.name().equals(Attributes.ESCAPED_INDEX);
  }

  private static void forEach(Value value, Consumer<IndexTerm> action) {
    for (Attribute attribute : value.attributes()) {
      if (isPlain(attribute)) forEachPlain(attribute, action);
      else if (isEscaped(attribute)) escaped(attribute).ifPresent(action);
    }
  }

  /** HTTP accepts spaces around an integer. */
  private static void forEachPlain(Attribute attribute, Consumer<IndexTerm> action) {
    String name = attribute.name().substring(Attributes.INDEX.length());
    Optional<IndexName> index = index(bytes(name));
    if (index.isEmpty()) return;
    for (String text : Attributes.terms(name, attribute.text()))
      term(index.get(), bytes(Attributes.hasIntegers(name) ? text.strip() : text))
          .ifPresent(action);
  }

  private static Optional<IndexTerm> escaped(Attribute attribute) {
    String[] parts = attribute.text().split("/", -1);
    if (parts.length != 2) return Optional.empty();
    return index(PercentCode.decode(parts[0]))
        .flatMap(index -> term(index, PercentCode.decode(parts[1])));
  }

  private static Optional<IndexName> index(Blob name) {
    return IndexName.parse(name).filter(it -> it.hasEntries() && !it.needsDeclaration());
  }

  private static Optional<IndexTerm> term(IndexName index, Blob text) {
    return index.term(text).map(term -> new IndexTerm(index, term));
  }

  private static Blob bytes(String text) {
    return Blob.wrap(HeaderText.encode(text));
  }
}
