package io.gramme.http.admin;

import io.gramme.api.limits.Limits;
import io.gramme.cluster.access.ChangeId;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.security.Access;
import java.util.List;

/** Users and their grants. Each change may have a {@code change_id}. Thread-safe. */
public final class UserResource {

  private static final String NAME = "name";

  private final Access access;
  private final OperatorRequests requests;

  public UserResource(Access access, Limits limits) {
    this.access = access;
    this.requests = new OperatorRequests(limits);
  }

  /** {@code GET /admin/users}: all users with their grants. */
  public DeferredResponse all(Request request) {
    return DeferredResponse.now(Response.document(access.users()));
  }

  /**
   * {@code POST /admin/users {"name": "shop", "from": ["10.1.0.0/16"], "secret": "..."}}, or with a
   * {@code password} instead. Without both, the response contains a new secret.
   */
  public DeferredResponse add(Request request) {
    return requests.posted(
        request,
        List.of(NAME, "from", "secret", "password", ChangeId.FIELD),
        document ->
            access.addUser(
                document.text(NAME),
                document.networks("from"),
                document.login(),
                document.changeId()));
  }

  /** {@code POST /admin/users/remove {"name": "shop"}}. */
  public DeferredResponse remove(Request request) {
    return requests.posted(
        request,
        List.of(NAME, ChangeId.FIELD),
        document -> access.removeUser(document.text(NAME), document.changeId()));
  }

  /**
   * {@code POST /admin/users/secrets {"name": "shop", "secret": "..."}}: adds a secret. Without
   * one, the response contains a new one.
   */
  public DeferredResponse addSecret(Request request) {
    return requests.posted(
        request,
        List.of(NAME, "secret", ChangeId.FIELD),
        document -> access.addSecret(document.text(NAME), document.secret(), document.changeId()));
  }

  /** {@code POST /admin/users/secrets/remove {"name": "shop"}}: removes the older secret. */
  public DeferredResponse removeSecret(Request request) {
    return requests.posted(
        request,
        List.of(NAME, ChangeId.FIELD),
        document -> access.removeSecret(document.text(NAME), document.changeId()));
  }

  /**
   * {@code POST /admin/grants {"user": "shop", "permissions": ["get", "put"], "on":
   * "siblings/carts*"}}.
   */
  public DeferredResponse grant(Request request) {
    return requests.posted(
        request,
        List.of("user", "permissions", "on", ChangeId.FIELD),
        document ->
            access.grant(
                document.text("user"),
                document.permissions("permissions"),
                document.scope("on"),
                document.changeId()));
  }

  /** {@code POST /admin/grants/revoke}, with the document of {@link #grant}. */
  public DeferredResponse revoke(Request request) {
    return requests.posted(
        request,
        List.of("user", "permissions", "on", ChangeId.FIELD),
        document ->
            access.revoke(
                document.text("user"),
                document.permissions("permissions"),
                document.scope("on"),
                document.changeId()));
  }
}
