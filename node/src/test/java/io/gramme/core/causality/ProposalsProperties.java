package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The merge of plain writes with proposals, whose rounds may all have failed. */
@CoreRule
class ProposalsProperties {

  @Property(tries = 500)
  void orderOfMergesDoesNotMatter(@ForAll long seed, @ForAll boolean keepsSiblings) {
    Reconciliation rule =
        keepsSiblings ? Reconciliation.KEEP_SIBLINGS : Reconciliation.LAST_WRITE_WINS;
    Random random = new Random(seed);
    List<Version> versions = history(random, keepsSiblings);
    Siblings expected = merged(rule, versions);
    Collections.shuffle(versions, random);
    int cut = random.nextInt(versions.size());
    Siblings one = merged(rule, versions.subList(cut, versions.size()));
    Siblings other = merged(rule, versions.subList(0, cut + 1));
    assertThat(rule.merge(one, other)).isEqualTo(expected);
    assertThat(rule.merge(expected, one)).isEqualTo(expected);
  }

  @Property(tries = 500)
  void plainWriteVanishesOnlyInVersionThatHasSeenIt(@ForAll long seed) {
    List<Version> versions = history(new Random(seed), true);
    VersionVector seen = merged(Reconciliation.KEEP_SIBLINGS, versions).seen();
    assertThat(versions).allMatch(it -> seen.covers(it.dot()));
  }

  @Property(tries = 500)
  void tokenPassesExactlyWithVersionsOfItsRankOrHigher(@ForAll long seed) {
    Random random = new Random(seed);
    List<Version> versions = history(random, false);
    Siblings read = Siblings.of(versions.get(random.nextInt(versions.size())));
    Token token = Token.of(read, new Context(read.context(), ""), List.of());
    for (Version each : versions) {
      Siblings result = Siblings.of(each);
      int order = each.rank().compareTo(read.rank());
      if (order != 0 || result.equals(read))
        assertThat(token.beyond(result, Reconciliation.LAST_WRITE_WINS).isEmpty())
            .isEqualTo(order >= 0);
    }
  }

  @Property(tries = 100)
  void readsWhatItHasWritten(@ForAll long seed) {
    for (Version version : history(new Random(seed), false)) {
      byte[] bytes = ByteWriter.bytesOf(version::writeTo);
      assertThat(Version.readFrom(ByteReader.of(bytes))).isEqualTo(version);
      assertThat((long) bytes.length).isLessThanOrEqualTo(version.maxEncodedBytes());
    }
  }

  private static Siblings merged(Reconciliation rule, List<Version> versions) {
    return versions.stream().map(Siblings::of).reduce(Siblings.NONE, rule::merge);
  }

  /** Each version follows some of the earlier ones. Ballots and horizons only grow. */
  private static List<Version> history(Random random, boolean keepsSiblings) {
    List<Version> versions = new ArrayList<>();
    long horizon = 0;
    for (int step = 1; step <= 10; step++) {
      List<Version> some = versions.stream().filter(any -> random.nextInt(3) == 0).toList();
      Siblings read = merged(Reconciliation.KEEP_SIBLINGS, some);
      var time = HybridTime.ofMillis(1 + random.nextInt(30));
      Payload payload = random.nextInt(4) == 0 ? new Tombstone() : Value.text("v" + step);
      horizon += random.nextInt(2);
      var turn =
          new Proposals.Turn(step, HybridTime.ofMillis(horizon), time, WriteIdentity.NONE, 20);
      int kind = random.nextInt(5);
      if (kind < 2) versions.add(Proposals.after(read, payload, turn, List.of()));
      else if (kind == 2 && !keepsSiblings && !read.newest().isDeleted() && !read.isEmpty())
        versions.add(Proposals.tombstoneAfter(read, time, step));
      else
        versions.add(
            new Version(
                new Dot(step, 1),
                time.atLeastAfter(read.seen().latestTime()),
                read.context(),
                payload));
    }
    return versions;
  }
}
