package io.gramme.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.http.access.FixedAccess;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserReviewTest {

  private final FixedAccess access = new FixedAccess();

  private List<String> review(String code) {
    return new UserReview(access.catalog(), access.users()).unless(code);
  }

  @Test
  void codeConfirmsOnlyTheUsersThatWereListed() {
    assertThat(review("")).isEmpty();
    access.add("shop", GrantScope.ANY, Set.of(Permission.GET));
    String listed = String.join("\n", review(""));
    String code = listed.substring(listed.lastIndexOf(' ') + 1);
    assertThat(listed).contains("shop");
    assertThat(review(code)).isEmpty();

    access.add("visitor", GrantScope.ANY, Set.of(Permission.SECURE));

    assertThat(String.join("\n", review(code))).contains("differ", "visitor").doesNotContain(code);
  }
}
