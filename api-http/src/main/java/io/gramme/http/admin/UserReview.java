package io.gramme.http.admin;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.cluster.access.AccessCatalog;
import io.gramme.documents.UserList;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The users of an open ring before it is closed. Anyone can have added a user, a secret or a grant,
 * so the operator confirms them by a code. Each change gives another code.
 *
 * @param listed the users of the catalog, as the operator reads them
 */
record UserReview(AccessCatalog catalog, UserList listed) {

  private static final int DIGITS = 12;

  /** The lines that ask for the confirmation; empty if there is no user, or the code is right. */
  List<String> unless(String confirmed) {
    String code = code();
    if (listed.users().isEmpty() || confirmed.equals(code)) return List.of();
    List<String> lines = new ArrayList<>();
    lines.add(
        (confirmed.isEmpty() ? "" : "The users differ from those of that code. ")
            + "While the ring was open, anyone could add users, secrets and grants. These stay:");
    listed.users().forEach(user -> lines.add("  " + line(user)));
    lines.add(
        "Remove each that you do not know, and replace each secret that is not yours. Then repeat this command with: --confirm "
            + code);
    return lines;
  }

  private static String line(UserList.User user) {
    String grants =
        user.grants().stream()
            .map(grant -> String.join(",", grant.permissions()) + " on " + grant.on())
            .collect(Collectors.joining("; "));
    return "%s (secrets: %d): %s"
        .formatted(user.name(), user.secrets(), grants.isEmpty() ? "no grants" : grants);
  }

  private String code() {
    Hasher all = Hashing.sha256().newHasher().putUnencodedChars(listed.users().toString());
    new TreeMap<>(catalog.users())
        .values()
        .forEach(user -> {
          all.putLong(user.id()).putBytes(user.password().hash().bytes());
          user.secrets().forEach(secret -> all.putBytes(secret.hash().bytes()));
        });
    return all.hash().toString().substring(0, DIGITS);
  }
}
