package io.gramme.cluster.access;

import io.gramme.cluster.catalog.Totals;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A command of an operator that changes one entry. */
public sealed interface AccessChange {

  /** The entry that the command changes. */
  AccessKey key();

  /** Decides what to store. */
  Decision on(AccessEntries now);

  /** Whether the limits of the entries apply. They never prevent that an operator takes a right. */
  default boolean isLimited() {
    return false;
  }

  /**
   * Why the stored change does not apply in a catalog that has merged concurrent changes. The
   * stricter one wins, so a change that takes a right always applies.
   */
  default Optional<Refused> lossIn(AccessCatalog merged) {
    return Optional.empty();
  }

  /** The result of the decision. */
  sealed interface Decision {}

  /** The entry gets this content. */
  record Write(AccessKey key, Payload payload) implements Decision {}

  /** The command does not fit the current users. */
  record Refused(String reason) implements Decision {}

  /** Adds a user, which has no grants yet. A repeated command sends the user to all nodes again. */
  record AddUser(User user) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofUser(user.name());
    }

    @Override
    public boolean isLimited() {
      return true;
    }

    @Override
    public Decision on(AccessEntries now) {
      Optional<User> existing = now.user(user.name());
      if (existing.isPresent() && !existing.get().hasLoginOf(user))
        return new Refused("there is a user " + user.name() + " already");
      return addition(
          now, key(), EntryValue.of(existing.orElseGet(() -> user.after(now.at(key())))));
    }

    @Override
    public Optional<Refused> lossIn(AccessCatalog merged) {
      return merged.user(user.name()).filter(User::isConflicting).map(it -> conflicting(it.name()));
    }
  }

  /** Removes a user. A repeated command sends the removal to all nodes again. */
  record RemoveUser(String name) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofUser(name);
    }

    @Override
    public Decision on(AccessEntries now) {
      return now.at(key()).isEmpty() ? unknown(name) : new Write(key(), new Tombstone());
    }
  }

  /** Adds a secret to those of a user. A repeated command sends it to all nodes again. */
  record AddSecret(String name, Secret secret) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofUser(name);
    }

    @Override
    public boolean isLimited() {
      return true;
    }

    @Override
    public Decision on(AccessEntries now) {
      Optional<User> user = now.user(name);
      if (user.isEmpty()) return unknown(name);
      if (user.get().isConflicting()) return conflicting(name);
      List<Secret> secrets = new ArrayList<>(user.get().secrets());
      if (secrets.contains(secret)) return new Write(key(), EntryValue.of(user.get()));
      if (secrets.size() >= User.MAX_SECRETS)
        return new Refused(
            name + " has " + User.MAX_SECRETS + " secrets already: remove the older one first");
      secrets.add(secret);
      return new Write(key(), EntryValue.of(user.get().withSecrets(secrets)));
    }

    @Override
    public Optional<Refused> lossIn(AccessCatalog merged) {
      return merged
          .user(name)
          .filter(it -> !it.secrets().contains(secret))
          .map(_ -> overtaken("secrets", name, "this secret is not valid"));
    }
  }

  /** Removes the older one of two secrets. */
  record RemoveSecret(String name) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofUser(name);
    }

    @Override
    public Decision on(AccessEntries now) {
      Optional<User> user = now.user(name);
      if (user.isEmpty()) return unknown(name);
      List<Secret> secrets = user.get().secrets();
      if (secrets.size() < User.MAX_SECRETS)
        return new Refused(name + " has no older secret: add the new one first");
      return new Write(
          key(), EntryValue.of(user.get().withSecrets(secrets.subList(1, secrets.size()))));
    }
  }

  /** Adds permissions on a scope. */
  record AddGrant(String name, Set<Permission> permissions, GrantScope on) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofGrant(name, on);
    }

    @Override
    public boolean isLimited() {
      return true;
    }

    @Override
    public Decision on(AccessEntries now) {
      Optional<User> user = now.user(name);
      if (user.isEmpty()) return unknown(name);
      if (user.get().isConflicting()) return conflicting(name);
      Optional<Permission> ofNode =
          permissions.stream().filter(Permission::needsAny).sorted().findFirst();
      if (ofNode.isPresent() && !on.equals(GrantScope.ANY))
        return new Refused(ofNode.get().text() + " can be granted only on any");
      Set<Permission> all = EnumSet.noneOf(Permission.class);
      all.addAll(now.permissions(name, on));
      all.addAll(permissions);
      return addition(now, key(), EntryValue.of(new Grant(user.get().id(), all)));
    }

    @Override
    public Optional<Refused> lossIn(AccessCatalog merged) {
      return merged
          .user(name)
          .filter(it -> !it.grants().getOrDefault(on, Set.of()).containsAll(permissions))
          .map(_ ->
              overtaken("grants", name, "this grant does not apply: check them, and repeat it"));
    }
  }

  /** Removes permissions on a scope. */
  record RemoveGrant(String name, Set<Permission> permissions, GrantScope on)
      implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.ofGrant(name, on);
    }

    @Override
    public Decision on(AccessEntries now) {
      Optional<User> user = now.user(name);
      if (user.isEmpty()) return unknown(name);
      if (now.at(key()).isEmpty()) return new Refused(name + " has no grant on " + on);
      Set<Permission> rest = EnumSet.noneOf(Permission.class);
      rest.addAll(now.permissions(name, on));
      rest.removeAll(permissions);
      return new Write(
          key(),
          rest.isEmpty() ? new Tombstone() : EntryValue.of(new Grant(user.get().id(), rest)));
    }
  }

  /** Sets the security levels. */
  record SetLevels(SecurityLevels levels) implements AccessChange {
    @Override
    public AccessKey key() {
      return AccessKey.LEVELS;
    }

    @Override
    public Decision on(AccessEntries now) {
      return new Write(key(), EntryValue.of(levels));
    }
  }

  private static Decision addition(AccessEntries now, AccessKey key, Payload payload) {
    if (now.hasRoomFor(key)) return new Write(key, payload);
    return new Refused(
        "removed users and grants take more than "
            + (Totals.MAX_REMOVED_BYTES >> 20)
            + " MiB: a removal frees its room after a day, if all members are reachable and upgraded");
  }

  private static Refused overtaken(String what, String name, String result) {
    return new Refused(
        "another command has changed the %s of %s meanwhile, and %s".formatted(what, name, result));
  }

  private static Decision unknown(String name) {
    return new Refused("there is no user " + name);
  }

  /** The result of each change of a {@linkplain User#isConflicting conflicting} user. */
  static Refused conflicting(String name) {
    return new Refused(
        "two commands added a user "
            + name
            + " with different logins, at the same time or while the ring was divided, and neither login is valid: remove "
            + name
            + " and add it again");
  }
}
