package io.gramme.http.page;

import io.gramme.api.access.Caller;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the page shows of its user. A script cannot read the name that the browser sends. */
final class PageUser {

  /** The name of the document among the files of the page. */
  static final String NAME = "user";

  private PageUser() {}

  /** The name and the grants of the sender, and never those of another user. */
  static Response of(Client client) {
    Map<String, Object> document =
        client.user().map(it -> Map.of("user", shown(it))).orElse(Map.of());
    return Response.json(200, document).with("Cache-Control", "no-store");
  }

  private static Object shown(Caller.Known caller) {
    List<Object> grants =
        caller.user().grants().entrySet().stream()
            .filter(grant -> !grant.getValue().isEmpty())
            .sorted(Comparator.comparing(grant -> grant.getKey().toString()))
            .map(grant -> shown(grant.getKey(), grant.getValue()))
            .toList();
    boolean hasSecret = caller.proof() != Caller.Proof.CERTIFICATE;
    return Map.of("name", caller.name(), "has_secret", hasSecret, "grants", grants);
  }

  private static Object shown(GrantScope on, Set<Permission> permissions) {
    List<String> names = permissions.stream().sorted().map(Permission::text).toList();
    return Map.of("on", on.toString(), "permissions", names);
  }
}
