package io.gramme.service.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstNamesTest {

  @Test
  void keepsTheFirstOfAllNames() {
    FirstNames names = new FirstNames(2, 100);
    names.add(List.of(Blob.utf8("c"), Blob.utf8("b")));
    assertThat(names.isFull()).isFalse();
    names.add(List.of(Blob.utf8("a"), Blob.utf8("b")));
    assertThat(names.sorted()).containsExactly(Blob.utf8("a"), Blob.utf8("b"));
    assertThat(names.isFull()).isTrue();
  }

  @Test
  void dropsAllNamesAfterDroppedOne() {
    FirstNames names = new FirstNames(10, 10);
    names.add(List.of(Blob.utf8("aaaa"), Blob.utf8("bbbbbbbb")));
    names.add(List.of(Blob.utf8("c")));
    assertThat(names.sorted()).containsExactly(Blob.utf8("aaaa"));
    assertThat(names.endsBefore(Blob.utf8("b"))).isFalse();
    assertThat(names.endsBefore(Blob.utf8("c"))).isTrue();
  }

  @Test
  void acceptsSingleNameOfAnyLength() {
    FirstNames names = new FirstNames(10, 3);
    names.add(List.of(Blob.utf8("long name")));
    assertThat(names.sorted()).hasSize(1);
  }
}
