package io.gramme.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrantScopeTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"any", "siblings", "siblings/carts", "siblings/carts*", "siblings/*", "any/a"})
  void writesTextThatItReads(String text) {
    assertThat(GrantScope.parse(text).orElseThrow()).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/carts", "siblings/", "siblings/a/b", "siblings/a*b", "no type"})
  void rejectsTextThatNamesNothing(String text) {
    assertThat(GrantScope.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "any, any, true",
    "any, siblings/carts, true",
    "siblings, siblings/carts, true",
    "siblings, siblings, true",
    "siblings, default/carts, false",
    "siblings, any, false",
    "siblings/carts, siblings/carts, true",
    "siblings/carts, siblings/carts2, false",
    "siblings/carts, siblings, false",
    "siblings/carts*, siblings/carts, true",
    "siblings/carts*, siblings/carts2, true",
    "siblings/carts*, siblings/cart, false",
    "siblings/carts*, default/carts, false",
    "siblings/*, siblings/carts, true",
    "siblings/*, siblings, false",
  })
  void coversSmallerScopes(String grant, String needed, boolean covers) {
    GrantScope on = GrantScope.parse(grant).orElseThrow();
    assertThat(on.covers(GrantScope.parse(needed).orElseThrow())).isEqualTo(covers);
  }

  @Test
  void comparesNamesAsDecodedBytes() {
    Blob name = Blob.wrap(new byte[] {'a', '*', ' ', '/', (byte) 0xff});
    GrantScope scope = GrantScope.parse("default/a%2A+%2f%FF").orElseThrow();
    assertThat(scope).isEqualTo(GrantScope.of(new Bucket("default", name)));
    assertThat(GrantScope.parse(scope.toString())).contains(scope);
  }

  @Test
  void readsPermissionByBothNames() {
    Set<String> names = new HashSet<>();
    for (Permission each : Permission.values()) {
      assertThat(Permission.parse(each.text())).contains(each);
      assertThat(Permission.parse(each.riakName())).contains(each);
      assertThat(names.add(each.text())).isTrue();
    }
    assertThat(Permission.parse("riak_kv.list_keys")).contains(Permission.LIST_KEYS);
    assertThat(Permission.LIST_KEYS.text()).isEqualTo("list_keys");
    assertThat(Permission.parse("everything")).isEmpty();
  }
}
