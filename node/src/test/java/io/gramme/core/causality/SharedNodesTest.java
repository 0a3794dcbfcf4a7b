package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A set can have more than 100,000 elements, so no step copies or reads them without need. */
class SharedNodesTest {
  @Test
  void decidesThatConcurrentStatesExistWithoutReadingElements() {
    assertThat(
            new Siblings(List.of(withUnreadableElement(1), withUnreadableElement(2))).isDeleted())
        .isFalse();
  }

  private static Version withUnreadableElement(long writer) {
    Dot dot = new Dot(writer, 1);
    var dots = SortedEntries.of(dot, Blob.EMPTY);
    StateNode element = new StateNode(dots, VersionVector.EMPTY, SortedEntries.none());
    StateNode root =
        new StateNode(dots, VersionVector.EMPTY, SortedEntries.of(Blob.utf8("a"), element));
    byte[] bytes = new State(VersionVector.EMPTY, root).encoded();
    Blob cut = Blob.wrap(Arrays.copyOf(bytes, bytes.length - 1));
    return new Version(
        dot,
        HybridTime.ofMillis(1),
        VersionVector.EMPTY,
        new DataTypeState(DataType.SET, true, cut));
  }

  @Test
  void elementsOfOneWriteShareOneNodeAfterDecodingAndMerging() {
    Dot dot = new Dot(1, 1);
    StateNode element =
        new StateNode(SortedEntries.of(dot, Blob.EMPTY), VersionVector.EMPTY, SortedEntries.none());
    var elements =
        new SortedEntries<>(List.of(Blob.utf8("a"), Blob.utf8("b")), List.of(element, element));
    VersionVector seen = VersionVector.EMPTY.with(dot, HybridTime.ofMillis(1));
    State state = new State(seen, new StateNode(element.dots(), VersionVector.EMPTY, elements));

    State decoded = State.decode(state.encoded(), seen);

    StateNode first = decoded.root().below().values().get(0);
    assertThat(decoded.root().below().values()).allMatch(node -> node == first);
    assertThat(decoded.merge(state).root().below().values()).allMatch(node -> node == first);
  }
}
