package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Provide;
import net.jqwik.api.domains.DomainContextBase;

/** Well-formed values, whether or not a history can create them. */
class CausalityDomain extends DomainContextBase {

  @Provide
  Arbitrary<Context> contexts() {
    return Combinators.combine(vectors(), texts()).as(Context::new);
  }

  @Provide
  Arbitrary<LocalRecord> records() {
    Arbitrary<DotSequence> sequences =
        Combinators.combine(
                Arbitraries.longs(), Arbitraries.longs(), Arbitraries.longs().greaterOrEqual(0))
            .as(DotSequence::new);
    Arbitrary<ReplicationPolicy> policy =
        Combinators.combine(
                Arbitraries.integers().between(1, ReplicationPolicy.MAX_REPLICAS),
                Arbitraries.of(Reconciliation.class))
            .as(ReplicationPolicy::new);
    return Combinators.combine(siblings(), sequences, policy).as(LocalRecord::new);
  }

  @Provide
  Arbitrary<Siblings> siblings() {
    return versions()
        .list()
        .ofMaxSize(4)
        .uniqueElements(Version::dot)
        .map(list -> list.stream().sorted(Comparator.comparing(Version::dot)).toList())
        .map(Siblings::new);
  }

  @Provide
  Arbitrary<VersionVector> vectors() {
    return Combinators.combine(Arbitraries.longs(), counters(), times())
        .as(Entry::new)
        .list()
        .ofMaxSize(5)
        .uniqueElements(Entry::writerId)
        .map(CausalityDomain::inOrder)
        .map(VersionVector::new);
  }

  private static List<Entry> inOrder(List<Entry> entries) {
    return entries.stream()
        .sorted((a, b) -> Long.compareUnsigned(a.writerId(), b.writerId()))
        .toList();
  }

  private Arbitrary<Version> versions() {
    Arbitrary<Dot> dots = Combinators.combine(Arbitraries.longs(), counters()).as(Dot::new);
    return Combinators.combine(dots, times(), vectors(), payloads())
        .filter((dot, time, past, payload) -> !past.covers(dot))
        .as(Version::new);
  }

  private Arbitrary<Payload> payloads() {
    Arbitrary<List<Attribute>> attributes =
        Combinators.combine(texts(), texts()).as(Attribute::new).list().ofMaxSize(3);
    Arbitrary<Blob> blobs = Arbitraries.bytes().array(byte[].class).ofMaxSize(300).map(Blob::wrap);
    return Arbitraries.oneOf(
        Combinators.combine(texts(), attributes, blobs, expiries()).as(Value::new),
        Arbitraries.create(Tombstone::new),
        Combinators.combine(Arbitraries.of(DataType.class), Arbitraries.of(true, false), blobs)
            .as(DataTypeState::new));
  }

  private static Arbitrary<Expiry> expiries() {
    return Arbitraries.oneOf(
        Arbitraries.just(Expiry.NEVER), Arbitraries.longs().greaterOrEqual(1).map(Expiry.At::new));
  }

  /** Any Unicode text. A lone surrogate has no UTF-8 form. */
  private static Arbitrary<String> texts() {
    return Arbitraries.strings()
        .withCharRange('\u0000', '\ud7ff')
        .withCharRange('\ue000', '\uffff')
        .ofMaxLength(12);
  }

  private static Arbitrary<Long> counters() {
    return Arbitraries.longs().greaterOrEqual(1);
  }

  private static Arbitrary<HybridTime> times() {
    return Arbitraries.longs().greaterOrEqual(0).map(HybridTime::new);
  }
}
