package io.gramme.cli.setup;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import io.gramme.cli.setup.Logins.Login;
import io.gramme.cli.setup.UserChange.AddGrant;
import io.gramme.cli.setup.UserChange.AddSecret;
import io.gramme.cli.setup.UserChange.AddUser;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Network;
import io.gramme.documents.UserList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The changes that make a ring match a file, or the reasons why it cannot. */
final class SetUpComparison {

  private final List<String> faults = new ArrayList<>();
  private final List<String> contradictions = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final Map<AddSecret, Integer> secrets = new LinkedHashMap<>();
  private final List<String> withPassword = new ArrayList<>();
  private final Set<String> types;

  SetUpComparison(SetUpFile file, RingSchema ring, List<UserList.User> users) {
    SchemaComparison schema = new SchemaComparison(file.schema(), ring);
    for (SchemaComparison.Objection each : schema.objections())
      (each.isContradiction() ? contradictions : faults).add(file.sentenceOf(each));
    changes.addAll(schema.changes());
    types = new HashSet<>(ring.types().keySet());
    for (Scope scope : file.schema().properties().keySet())
      if (scope.isType()) types.add(scope.type());
    Map<String, UserList.User> byName = Maps.uniqueIndex(users, UserList.User::name);
    for (WantedUser user : file.users()) {
      Optional<UserList.User> existing = Optional.ofNullable(byName.get(user.name()));
      existing.ifPresentOrElse(it -> compare(user, it), () -> add(user));
      Multimap<String, UserList.Grant> granted =
          Multimaps.index(
              existing.map(UserList.User::grants).orElse(List.of()), UserList.Grant::on);
      user.grants().forEach(grant -> compare(user, grant, granted));
    }
  }

  /** What no ring accepts, with lines. */
  List<String> faults() {
    return faults;
  }

  /** What this ring cannot accept, with lines. */
  List<String> contradictions() {
    return contradictions;
  }

  List<Change> changes() {
    return changes;
  }

  /**
   * The secrets of users that exist, each with the number that its user has. Only a node can
   * compare them.
   */
  Map<AddSecret, Integer> secrets() {
    return secrets;
  }

  /** The users that exist, and whose password in the file has no effect. */
  List<String> withPassword() {
    return withPassword;
  }

  private void add(WantedUser user) {
    if (user.login().isPresent())
      changes.add(new AddUser(user.name(), user.login().get(), user.from().orElse(List.of())));
    else
      faults.add(
          user.field()
              .at(
                  "the new user "
                      + user.name()
                      + " needs one of "
                      + String.join(", ", Logins.FIELDS)));
  }

  private void compare(WantedUser user, UserList.User existing) {
    Optional<List<String>> from =
        user.from().map(all -> all.stream().map(Network::toString).toList());
    if (existing.secrets() == 0 && !existing.hasPassword())
      contradict(
          user.field(),
          "the user %s has no login in the ring, after concurrent changes. Remove it first"
              .formatted(user.name()));
    else if (from.isPresent() && !Set.copyOf(from.get()).equals(Set.copyOf(existing.from())))
      contradict(
          user.field().field(WantedUser.FROM).orElseThrow(),
          "from should be %s, but is %s in the ring, where it cannot change. Use a new user, or remove %s first"
              .formatted(from.get(), existing.from(), user.name()));
    if (user.login().isEmpty()) return;
    Login login = user.login().get();
    if (login.isSecret()) secrets.put(new AddSecret(user.name(), login), existing.secrets());
    else withPassword.add(user.name());
  }

  private void compare(
      WantedUser user, WantedUser.Grant grant, Multimap<String, UserList.Grant> granted) {
    GrantScope on = grant.on();
    if (!on.equals(GrantScope.ANY) && !types.contains(on.type()))
      contradict(grant.field(), on.withoutType());
    List<String> missing = new ArrayList<>();
    grant.permissions().forEach(each -> missing.add(each.text()));
    for (UserList.Grant each : granted.get(on.toString())) missing.removeAll(each.permissions());
    if (!missing.isEmpty()) changes.add(new AddGrant(user.name(), missing, on));
  }

  private void contradict(Field field, String sentence) {
    contradictions.add(field.at(sentence));
  }
}
