package io.gramme.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.model.Blob;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A set can have more than 100,000 elements, so its decoded states share their objects. */
class SharedNodesTest {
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
