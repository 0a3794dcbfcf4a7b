package io.gramme.cli.setup;

import io.gramme.cli.setup.Logins.Login;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.User;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Network;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user in a set-up file.
 *
 * @param field its place in the file
 * @param login empty if the user must exist
 * @param from empty if the file does not name the networks
 */
record WantedUser(
    Field field, Optional<Login> login, Optional<List<Network>> from, List<Grant> grants) {

  static final String FROM = "from";
  static final String GRANTS = "grants";

  /** Permissions on one scope, with their place in the file. */
  record Grant(Field field, GrantScope on, Set<Permission> permissions) {}

  /**
   * @throws IllegalArgumentException with the line of the first fault
   */
  static WantedUser of(Field user, Logins logins) {
    if (!User.isName(user.name())) throw user.invalid("the name of a user has " + User.NAME_RULE);
    user.requireOnly(Stream.concat(Logins.FIELDS.stream(), Stream.of(FROM, GRANTS)).toList());
    List<Field> sources = Logins.FIELDS.stream().flatMap(it -> user.field(it).stream()).toList();
    if (sources.size() > 1)
      throw sources.get(1).invalid("a user has only one of " + String.join(", ", Logins.FIELDS));
    return new WantedUser(
        user,
        sources.stream().findFirst().map(logins::read),
        user.field(FROM).map(WantedUser::networks),
        user.fieldsOf(GRANTS).stream().map(WantedUser::grant).toList());
  }

  String name() {
    return field.name();
  }

  private static List<Network> networks(Field from) {
    return from.texts("[\"10.1.0.0/16\"]").stream()
        .map(text ->
            Network.parse(text)
                .orElseThrow(
                    () -> from.invalid(new Excerpt(text) + " is no network like 10.1.0.0/16")))
        .toList();
  }

  private static Grant grant(Field grant) {
    GrantScope on =
        grant
            .nameAsScope()
            .orElseThrow(() -> grant.invalid("a scope is any, TYPE, TYPE/BUCKET or TYPE/PREFIX*"));
    Set<Permission> permissions = EnumSet.noneOf(Permission.class);
    for (String name : grant.texts("[get, put]")) {
      Permission permission = Permission.parse(name).orElseThrow(() -> unknown(grant, name));
      if (permission.needsAny() && !on.equals(GrantScope.ANY))
        throw grant.invalid(permission.text() + " can be granted only on any");
      permissions.add(permission);
    }
    return new Grant(grant, on, permissions);
  }

  private static IllegalArgumentException unknown(Field grant, String name) {
    return grant.invalid(
        "there is no permission %s, only %s"
            .formatted(
                new Excerpt(name),
                Stream.of(Permission.values())
                    .map(Permission::text)
                    .collect(Collectors.joining(", "))));
  }
}
