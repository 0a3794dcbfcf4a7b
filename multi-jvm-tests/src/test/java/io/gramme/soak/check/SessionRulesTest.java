package io.gramme.soak.check;

import static io.gramme.soak.check.IncrementRulesTest.exchange;
import static io.gramme.soak.history.Key.Kind.CONSISTENT;
import static io.gramme.soak.history.Key.Kind.LAST_WRITE_WINS;
import static io.gramme.soak.history.Outcome.INVALID;
import static io.gramme.soak.history.Outcome.NOT_FOUND;
import static io.gramme.soak.history.Outcome.REJECTED;
import static io.gramme.soak.history.Outcome.SUCCEEDED;
import static io.gramme.soak.history.Outcome.UNKNOWN;
import static io.gramme.soak.history.SessionAction.AUDIT;
import static io.gramme.soak.history.SessionAction.LOGIN;
import static io.gramme.soak.history.SessionAction.LOGOUT;
import static io.gramme.soak.history.SessionAction.RENEWAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.SessionAction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionRulesTest {

  private static final List<Key.Kind> KINDS = List.of(CONSISTENT, LAST_WRITE_WINS);

  @Test
  void acceptsRenewalThatRacesWithLogout() {
    for (Key.Kind kind : KINDS) assertThat(ended(kind, "s").judge()).isEmpty();
  }

  @Test
  void findsEndedSessionInAudit() {
    for (Key.Kind kind : KINDS)
      assertThat(session(kind).then(LOGOUT, SUCCEEDED).then(AUDIT, SUCCEEDED).judge())
          .containsExactly(Type.RETURNED);
  }

  @Test
  void findsRenewalAfterLogoutOnlyInConsistentType() {
    assertThat(session(CONSISTENT).then(LOGOUT, SUCCEEDED).then(RENEWAL, SUCCEEDED).judge())
        .containsExactly(Type.RETURNED);
    assertThat(session(LAST_WRITE_WINS).then(LOGOUT, SUCCEEDED).then(RENEWAL, SUCCEEDED).judge())
        .isEmpty();
  }

  @Test
  void acceptsBothResultsOfUnknownLogoutButNoReturn() {
    Steps steps = session(CONSISTENT).then(LOGOUT, UNKNOWN);
    assertThat(steps.then(RENEWAL, SUCCEEDED).then(RENEWAL, NOT_FOUND).judge()).isEmpty();
    assertThat(steps.then(AUDIT, SUCCEEDED).judge()).containsExactly(Type.RETURNED);
  }

  @Test
  void findsSessionThatEndsWithoutLogout() {
    for (Key.Kind kind : KINDS)
      assertThat(session(kind).then(LOGOUT, REJECTED).then(AUDIT, NOT_FOUND).judge())
          .containsExactly(Type.LOST);
    assertThat(session(CONSISTENT).then(RENEWAL, NOT_FOUND).then(LOGOUT, UNKNOWN).judge())
        .containsExactly(Type.LOST);
  }

  @Test
  void acceptsThatUnknownLoginHasNoEffect() {
    assertThat(new Steps(CONSISTENT, "s").then(LOGIN, UNKNOWN).then(AUDIT, NOT_FOUND).judge())
        .isEmpty();
  }

  @Test
  void findsInvalidResponse() {
    assertThat(session(LAST_WRITE_WINS).then(RENEWAL, INVALID).judge())
        .containsExactly(Type.INVALID_RESPONSE);
  }

  /** A correct session, whose renewal is concurrent to its logout. */
  static Steps ended(Key.Kind kind, String name) {
    return new Steps(kind, name)
        .then(LOGIN, SUCCEEDED)
        .then(LOGOUT, SUCCEEDED)
        .meanwhile(RENEWAL, SUCCEEDED)
        .then(AUDIT, NOT_FOUND);
  }

  private static Steps session(Key.Kind kind) {
    return new Steps(kind, "s").then(LOGIN, SUCCEEDED);
  }

  /** The history of one session. */
  static final class Steps {

    final List<Entry> entries = new ArrayList<>();
    private final Key key;
    private long micros;

    Steps(Key.Kind kind, String name) {
      key = new Key(kind, 3, Key.Quorum.SLOPPY, name);
    }

    Steps then(SessionAction action, Outcome outcome) {
      micros += 10;
      return meanwhile(action, outcome);
    }

    Steps meanwhile(SessionAction action, Outcome outcome) {
      entries.add(new Entry.SessionStep(key, exchange(micros, outcome), action));
      return this;
    }

    List<Type> judge() {
      return IncrementRulesTest.judge(entries.toArray(Entry[]::new));
    }
  }
}
