package io.gramme.cli.setup;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.PrintableText;
import io.gramme.documents.UserList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a ring has beyond a file, for the users, types and buckets that the file names. An operator
 * who deletes a line expects its effect to end.
 */
final class Surplus {

  private final RingSchema ring;
  private final List<String> sentences = new ArrayList<>();

  Surplus(SetUpFile file, RingSchema ring, List<UserList.User> users) {
    this.ring = ring;
    Map<Scope, Map<String, Object>> own = ring.own().properties();
    file.schema()
        .properties()
        .forEach((scope, wanted) -> {
          if (!own.containsKey(scope)) return;
          addProperties(scope, wanted, own.get(scope));
          addIndexes(scope, wanted);
        });
    Map<String, UserList.User> byName = Maps.uniqueIndex(users, UserList.User::name);
    for (WantedUser wanted : file.users()) {
      if (!byName.containsKey(wanted.name())) continue;
      addGrants(wanted, byName.get(wanted.name()));
      addLogins(wanted, byName.get(wanted.name()));
    }
  }

  /** Each ends with the command that removes what it names. */
  List<String> sentences() {
    return List.copyOf(sentences);
  }

  private void addProperties(Scope scope, Map<String, Object> wanted, Map<String, Object> own) {
    SortedMap<String, Object> rest = new TreeMap<>(own);
    rest.keySet().removeAll(wanted.keySet());
    rest.keySet().removeAll(SchemaComparison.OF_KIND);
    rest.remove(BucketProperties.INDEXES);
    if (scope.isType()) {
      // No command raises the precision, and a type without a feed is as it was created.
      rest.remove(BucketProperties.PRECISION);
      rest.remove(BucketProperties.CHANGES, false);
    }
    if (rest.isEmpty()) return;
    String subject = "the " + RingProperties.nameOf(scope) + " has " + assignments(rest);
    if (!scope.isType()) {
      add(
          subject + ". A reset also ends its own indexes and feed, until you apply the file again",
          "props " + arguments(scope) + " --reset");
      return;
    }
    Map<String, Object> defaults =
        Side.ofType(scope.type(), ring.of(scope).orElseThrow()).inherited().asMap();
    rest.replaceAll((name, value) -> defaults.getOrDefault(name, false));
    add(subject, "props " + arguments(scope) + " " + assignments(rest));
  }

  private void addIndexes(Scope scope, Map<String, Object> wanted) {
    Map<String, String> rest = indexesOf(scope);
    if (wanted.get(BucketProperties.INDEXES) instanceof Map<?, ?> named)
      for (Object name : named.keySet()) rest.remove(name.toString().toLowerCase(Locale.ROOT));
    if (!scope.isType())
      rest.entrySet().removeAll(indexesOf(Scope.ofType(scope.type())).entrySet());
    Map<String, String> kept = indexesOf(scope);
    kept.keySet().removeAll(rest.keySet());
    for (String name : rest.keySet())
      add(
          "the " + RingProperties.nameOf(scope) + " has the index " + name,
          scope.isType()
              ? "props "
                  + arguments(scope)
                  + " "
                  + word(BucketProperties.INDEXES + "=" + JsonObjects.MAPPER.valueToTree(kept))
              : "index remove " + arguments(scope) + " " + word(name));
  }

  private Map<String, String> indexesOf(Scope scope) {
    return ring.of(scope).orElseThrow().indexes().toProperty();
  }

  private void addGrants(WantedUser wanted, UserList.User user) {
    Multimap<String, WantedUser.Grant> byScope =
        Multimaps.index(wanted.grants(), grant -> grant.on().toString());
    for (UserList.Grant granted : user.grants()) {
      List<String> rest = new ArrayList<>(granted.permissions());
      for (WantedUser.Grant grant : byScope.get(granted.on()))
        grant.permissions().forEach(each -> rest.remove(each.text()));
      String clause = String.join(",", rest) + " on " + word(granted.on());
      if (!rest.isEmpty())
        add("the user " + user.name() + " has " + clause, "revoke " + user.name() + " " + clause);
    }
  }

  /** A file without a login for a user leaves that to others. */
  private void addLogins(WantedUser wanted, UserList.User user) {
    if (wanted.login().isEmpty()) return;
    boolean wantsSecret = wanted.login().get().isSecret();
    if (wantsSecret && user.secrets() > 1)
      add(
          "the user "
              + user.name()
              + " has a second secret. Make sure that its clients use the newer one",
          "user secret " + user.name() + " --remove-older");
    if (wantsSecret && user.hasPassword()) addPermanent(user, "a password");
    if (!wantsSecret && user.secrets() > 0) addPermanent(user, "a secret");
    if (wanted.from().isEmpty() && !user.from().isEmpty())
      addPermanent(user, "the networks " + user.from());
  }

  private void addPermanent(UserList.User user, String what) {
    add(
        "the user "
            + user.name()
            + " has "
            + what
            + ". That ends only with the user, so apply the file again afterwards",
        "user remove " + user.name());
  }

  private void add(String what, String command) {
    sentences.add(
        PrintableText.of(
            "Beyond the file, " + what + ". To remove it: " + Program.NAME + " " + command));
  }

  private static String assignments(Map<String, Object> values) {
    return values.entrySet().stream()
        .map(each -> word(each.getKey() + "=" + each.getValue()))
        .collect(Collectors.joining(" "));
  }

  private static String arguments(Scope scope) {
    String type = "--type " + scope.type();
    if (scope.isType()) return type;
    String name = PercentCode.encode(scope.bucket()).replaceFirst("^-", "%2D");
    return type + (name.equals(scope.bucket().text()) ? " " : " --encoded ") + word(name);
  }

  /** A text as one word of a shell. */
  private static String word(String text) {
    return text.matches("[\\w%+,./=-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
