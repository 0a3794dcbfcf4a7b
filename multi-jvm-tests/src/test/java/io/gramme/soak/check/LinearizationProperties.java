package io.gramme.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Entry.ConsistentRead;
import io.gramme.soak.history.Entry.ConsistentWrite;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Span;
import io.gramme.soak.history.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The checker judges histories of a correct register that are as long as those of a run. */
class LinearizationProperties {

  private static final Key KEY = new Key(Key.Kind.CONSISTENT, 3, Key.Quorum.STRICT, "lock");
  private static final int REQUESTS = 140;

  @Property(tries = 50)
  void acceptsCorrectRegister(@ForAll long seed) {
    ConsistentHistory history = new ConsistentHistory(KEY, new CorrectRegister(seed).history());
    assertThat(history.violations()).isEmpty();
    assertThat(history.isUndecided()).isFalse();
  }

  @Property(tries = 50)
  void findsFirstValueAtTheEnd(@ForAll long seed) {
    CorrectRegister register = new CorrectRegister(seed);
    List<Entry.OfKey> entries = register.history();
    long late = register.nowMicros * 2;
    Exchange last = new Exchange(1, new Span(late, late), Outcome.SUCCEEDED, "");
    entries.add(new ConsistentRead(KEY, last, CorrectRegister.FIRST));
    assertThat(new ConsistentHistory(KEY, entries).violations())
        .map(Violation::type)
        .containsExactly(Violation.Type.NOT_LINEARIZABLE);
  }

  /** Performs one request after the other, and reports spans that overlap. */
  private static final class CorrectRegister {

    static final Version FIRST = new Version("first", 1);

    private static final int STEP_MICROS = 100_000;
    private static final int OVERLAP = 5;

    private final Random random;
    private final List<Entry.OfKey> entries = new ArrayList<>();
    private Version current = Version.NONE;
    private Version seen = Version.NONE;
    private long expiryMicros = Long.MAX_VALUE;
    private long revisions;
    private long nowMicros;

    CorrectRegister(long seed) {
      random = new Random(seed);
    }

    List<Entry.OfKey> history() {
      write(Proposal.put(FIRST.value(), Condition.NONE), false);
      write(Proposal.put("second", Condition.NONE), false);
      for (int i = 0; i < REQUESTS; i++) {
        nowMicros += random.nextInt(STEP_MICROS);
        if (nowMicros >= expiryMicros) current = Version.NONE;
        if (random.nextBoolean()) read();
        else if (random.nextInt(10) > 0) write(proposal("v" + i), random.nextInt(6) == 0);
        else entries.add(new ConsistentWrite(KEY, exchange(Outcome.UNKNOWN), proposal("v" + i), 0));
      }
      Collections.shuffle(entries, random);
      return entries;
    }

    private void read() {
      seen = current;
      entries.add(new ConsistentRead(KEY, exchange(Outcome.SUCCEEDED), current));
    }

    private Proposal proposal(String value) {
      Condition condition =
          random.nextInt(4) == 0 ? Condition.NONE : Condition.unchanged(Condition.Header.TAG, seen);
      if (random.nextInt(5) == 0) return Proposal.delete(condition);
      return new Proposal(value, random.nextInt(4) == 0 ? 1 : 0, condition);
    }

    private void write(Proposal proposal, boolean losesResponse) {
      Outcome outcome = perform(proposal);
      long revision = outcome == Outcome.SUCCEEDED && !losesResponse ? current.revision() : 0;
      Exchange exchange = exchange(losesResponse ? Outcome.UNKNOWN : outcome);
      entries.add(new ConsistentWrite(KEY, exchange, proposal, revision));
    }

    private Outcome perform(Proposal proposal) {
      if (!proposal.condition().holdsAt(current.revision())) return Outcome.CONFLICT;
      if (!proposal.hasValue() && !current.hasValue()) return Outcome.NOT_FOUND;
      current = proposal.hasValue() ? new Version(proposal.value(), ++revisions) : Version.NONE;
      long leaseMicros = proposal.leaseSeconds() * 1_000_000L;
      expiryMicros = leaseMicros == 0 ? Long.MAX_VALUE : nowMicros + leaseMicros;
      return Outcome.SUCCEEDED;
    }

    private Exchange exchange(Outcome outcome) {
      int reach = OVERLAP * STEP_MICROS / 2;
      Span span = new Span(nowMicros - random.nextInt(reach), nowMicros + random.nextInt(reach));
      return new Exchange(1, span, outcome, "");
    }
  }
}
