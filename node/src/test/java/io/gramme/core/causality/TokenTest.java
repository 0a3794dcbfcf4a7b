package io.gramme.core.causality;

import static io.gramme.core.causality.Reconciliation.KEEP_SIBLINGS;
import static io.gramme.core.causality.Reconciliation.LAST_WRITE_WINS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What satisfies a token, and its text. */
class TokenTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final Siblings MINE = written(5, 20, VersionVector.EMPTY);
  private static final Token TOKEN = tokenOf(MINE);

  @Test
  void isSatisfiedByItsVersionAndByOneThatSupersedesIt() {
    assertThat(TOKEN.beyond(MINE, KEEP_SIBLINGS)).isEqualTo(Token.NONE);
    assertThat(TOKEN.beyond(written(6, 30, MINE.seen()), KEEP_SIBLINGS)).isEqualTo(Token.NONE);
    assertThat(TOKEN.beyond(Siblings.NONE, LAST_WRITE_WINS)).isEqualTo(TOKEN);
  }

  @Test
  void isSatisfiedByLaterConcurrentVersionOnlyWithLastWriteWins() {
    Siblings later = written(1, 21, VersionVector.EMPTY);
    assertThat(TOKEN.beyond(later, LAST_WRITE_WINS)).isEqualTo(Token.NONE);
    assertThat(TOKEN.beyond(later, KEEP_SIBLINGS)).isEqualTo(TOKEN);
  }

  @Test
  void isSatisfiedAtEqualTimeOnlyByWinner() {
    for (long writer : List.of(4L, 6L)) {
      Siblings twin = written(writer, 20, VersionVector.EMPTY);
      assertThat(TOKEN.beyond(twin, LAST_WRITE_WINS).isEmpty())
          .isEqualTo(MINE.merge(twin).newest().equals(twin));
    }
  }

  @Test
  void omitsPastOfItsVersions() {
    assertThat(tokenOf(written(6, 30, MINE.seen())).dots().size()).isEqualTo(1);
  }

  @Test
  void namesStoredVersionsInPlaceOfMergedState() {
    Siblings stored = MINE.merge(written(6, 30, VersionVector.EMPTY));
    Siblings shown = written(99, 30, stored.seen());
    Token token = Token.of(shown, new Context(stored.context(), ""), List.of());
    assertThat(token.beyond(stored, KEEP_SIBLINGS)).isEqualTo(Token.NONE);
    assertThat(token.beyond(MINE, KEEP_SIBLINGS)).isNotEqualTo(Token.NONE);
  }

  @Test
  void keepsNewestWritersAndFitsItsTextAtLimits() {
    VersionVector dots = VersionVector.EMPTY;
    for (int i = 1; i <= Token.MAX_WRITERS + 1; i++)
      dots = dots.with(new Dot(i, (1L << 62) - 1), HybridTime.ofMillis(i));
    List<NodeId> nodes =
        IntStream.range(10, 30).mapToObj(i -> new NodeId("n".repeat(62) + i)).toList();
    Token token = new Token(dots, nodes);
    assertThat(token.dots().size()).isEqualTo(Token.MAX_WRITERS);
    assertThat(token.dots().counterOf(1)).isZero();
    assertThat(token.sources()).isEqualTo(nodes.subList(0, Token.MAX_SOURCES));
    assertThat(Token.decode(token.encoded(CART), CART)).isEqualTo(token);
  }

  /** Clients keep tokens while nodes are upgraded. */
  @Test
  void keepsItsText() {
    assertThat(TOKEN.encoded(CART)).isEqualTo("VPoxmnQBAAAAAAAAAAUBAAAAAAAUAAABA2Rhbh0ngn4");
  }

  @Test
  void rejectsEveryChangedOrShortenedText() {
    String text = TOKEN.encoded(CART);
    for (int i = 0; i < text.length(); i++) {
      char other = text.charAt(i) == 'A' ? 'B' : 'A';
      assertRejected(text.substring(0, i) + other + text.substring(i + 1), CART);
      assertRejected(text.substring(0, i), CART);
    }
    assertRejected(text + "=", CART);
  }

  @Test
  void rejectsTokenOfAnotherKeyOrBucket() {
    assertRejected(TOKEN.encoded(CART), Key.of("carts", "bob"));
    assertRejected(TOKEN.encoded(CART), Key.of("lists", "ann"));
  }

  @Test
  void isNoContext() {
    assertRejected(new Context(MINE.seen(), "ann").encoded(), CART);
    assertThatExceptionOfType(MalformedBytesException.class)
        .isThrownBy(() -> Context.decode(TOKEN.encoded(CART)));
  }

  private static void assertRejected(String text, Key key) {
    assertThatExceptionOfType(MalformedBytesException.class)
        .as(text)
        .isThrownBy(() -> Token.decode(text, key));
  }

  private static Token tokenOf(Siblings shown) {
    return Token.of(shown, new Context(shown.context(), ""), List.of(new NodeId("dan")));
  }

  private static Siblings written(long writer, long millis, VersionVector past) {
    return Siblings.of(
        new Version(new Dot(writer, 1), HybridTime.ofMillis(millis), past, Value.text("milk")));
  }
}
