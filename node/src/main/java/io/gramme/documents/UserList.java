package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * {@code GET /admin/users}: all users with their grants, in the order of their names.
 *
 * @param warning present if the node may have missed changes
 */
public record UserList(List<User> users, Optional<String> warning) {

  /**
   * A user.
   *
   * @param from the networks from which it may send requests; none for all
   * @param secrets the number of its secrets
   */
  public record User(
      String name,
      List<String> from,
      int secrets,
      @JsonProperty("password") boolean hasPassword,
      List<Grant> grants) {}

  /**
   * The permissions of a user in a part of the store.
   *
   * @param on the scope
   */
  public record Grant(String on, List<String> permissions) {}
}
