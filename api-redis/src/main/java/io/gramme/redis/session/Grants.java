package io.gramme.redis.session;

import com.google.common.collect.Sets;
import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.Attempt;
import io.gramme.api.access.Caller;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Peer;
import io.gramme.api.access.Requirement;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.redis.change.Task;
import java.util.EnumSet;
import java.util.Set;

/**
 * What the calls of a script may do, at the start of its command. They run at the first primary of
 * their key, so the audit log of this node learns of them from the result.
 */
final class Grants {

  private static final Set<Permission> ALL = Set.copyOf(Task.PERMISSIONS);

  private final AccessCheck access;
  private final Peer peer;
  private final Caller caller;
  private final GrantScope scope;
  private final boolean isEnforced;
  private final Set<Permission> missing = EnumSet.noneOf(Permission.class);

  /**
   * @param caller the sender. One that is no user has passed at a level that needs none
   */
  Grants(AccessCheck access, Peer peer, Caller caller, GrantScope scope) {
    this.access = access;
    this.peer = peer;
    this.caller = caller;
    this.scope = scope;
    this.isEnforced = access.isEnforced();
    if (caller instanceof Caller.Known)
      for (Permission each : ALL) if (!access.allows(caller, each, scope)) missing.add(each);
  }

  Set<Permission> permitted() {
    return isEnforced && !missing.isEmpty() ? Set.copyOf(Sets.difference(ALL, missing)) : ALL;
  }

  /** Adds one entry with the permissions that calls have lacked, if there are any. */
  void auditCalls(Set<Permission> needs) {
    if (needs.isEmpty()) return;
    Permission[] lacked = Sets.intersection(missing, needs).toArray(Permission[]::new);
    if (lacked.length == 0) return;
    Requirement requirement = Requirement.of(scope, lacked);
    access.auditForbidden(
        new Attempt(peer, Credentials.NONE, "redis script call", requirement, Attempt.Kind.READ),
        caller,
        isEnforced);
  }
}
