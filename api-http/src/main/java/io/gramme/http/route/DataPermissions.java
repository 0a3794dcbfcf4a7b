package io.gramme.http.route;

import io.gramme.api.access.Requirement;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.object.PatchResource;
import io.gramme.http.query.QueryResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the requests for types, buckets and keys need. OPTIONS needs the same as GET, and all other
 * methods the same as a change.
 */
final class DataPermissions {

  private static final String EXPLAIN = "X-Gramme-Explain";

  private static final List<Permission> OF_BUCKETS =
      List.of(
          Permission.GET,
          Permission.PUT,
          Permission.DELETE,
          Permission.INDEX,
          Permission.LIST_KEYS,
          Permission.GET_BUCKET,
          Permission.SET_BUCKET);

  private DataPermissions() {}

  /** Empty if the path addresses nothing. */
  static Optional<Requirement> needs(Request head) {
    Route route = head.route();
    if (route instanceof Route.OfKey key) return Optional.of(ofKey(head, scope(key.bucket())));
    if (route instanceof Route.OfBucket bucket) return Optional.of(ofBucket(head, bucket));
    if (route instanceof Route.OfIndex index)
      return Optional.of(
          Requirement.of(scope(index.bucket()), Permission.INDEX)
              .withReadIf(QueryResource.returnsValues(head)));
    if (route instanceof Route.OfDeclaration one)
      return Optional.of(properties(head, scope(one.bucket())));
    if (route instanceof Route.OfType type) return Optional.of(ofType(head, type));
    if (route instanceof Route.Types) return Optional.of(typeProperties(head, GrantScope.ANY));
    return Optional.empty();
  }

  /** The permissions that the sender of a request has in a bucket. */
  static Response shown(Request request, BucketPath path) {
    if (!request.isRead()) return Response.notAllowed(request, "HEAD, GET");
    return Response.json(
        200,
        Map.of(
            "permissions",
            OF_BUCKETS.stream()
                .filter(it -> request.client().has(it, scope(path)))
                .map(Permission::text)
                .toList()));
  }

  private static Requirement ofKey(Request head, GrantScope on) {
    if (!head.isChange()) return Requirement.of(on, Permission.GET);
    return head.method().equals("DELETE") ? Requirement.of(on, Permission.DELETE) : put(head, on);
  }

  private static Requirement ofBucket(Request head, Route.OfBucket route) {
    GrantScope on = scope(route.bucket());
    return switch (route.part()) {
      case ITSELF -> oldBucket(head, on);
      case PROPERTIES, INDEXES -> properties(head, on);
      // The body of a batch shows what each key needs.
      case BATCH, PERMISSIONS -> Requirement.ANY_USER;
      case RECORDS -> Requirement.of(on, Permission.GET);
      case RANGES ->
          head.isChange()
              ? Requirement.of(on, Permission.INDEX, Permission.GET, Permission.DELETE)
              : Requirement.of(on, Permission.INDEX, Permission.GET);
      case CHANGES -> Requirement.of(on, Permission.LIST_KEYS, Permission.GET);
      case KEYS, DATATYPES ->
          head.isChange() ? put(head, on) : Requirement.of(on, Permission.LIST_KEYS);
    };
  }

  private static Requirement oldBucket(Request head, GrantScope on) {
    if (head.method().equals("POST")) return put(head, on);
    if (head.isChange()) return properties(head, on);
    return head.query().has("props", "false")
        ? Requirement.of(on, Permission.LIST_KEYS)
        : Requirement.of(on, Permission.LIST_KEYS, Permission.GET_BUCKET);
  }

  private static Requirement ofType(Request head, Route.OfType route) {
    GrantScope on = GrantScope.ofType(route.type());
    return switch (route.part()) {
      case ITSELF, PROPERTIES -> typeProperties(head, on);
      case BUCKETS -> Requirement.of(on, Permission.LIST_BUCKETS);
      case SMALL_BUCKETS -> Requirement.of(on, Permission.LIST_BUCKETS, Permission.INDEX);
    };
  }

  /** The response to a write can contain the stored value, or describe it. */
  private static Requirement put(Request head, GrantScope on) {
    boolean returnsValue =
        head.query().has("returnbody", "true")
            || head.query().has("returnvalue", "true")
            || PatchResource.isIncrement(head)
            || head.header(EXPLAIN).isPresent();
    return Requirement.of(on, Permission.PUT).withReadIf(returnsValue);
  }

  private static Requirement properties(Request head, GrantScope on) {
    return Requirement.of(on, head.isChange() ? Permission.SET_BUCKET : Permission.GET_BUCKET);
  }

  private static Requirement typeProperties(Request head, GrantScope on) {
    return Requirement.of(
        on, head.isChange() ? Permission.SET_BUCKET_TYPE : Permission.GET_BUCKET_TYPE);
  }

  private static GrantScope scope(BucketPath path) {
    return Requirement.scopeOf(path.type(), path.bucket().bytes());
  }
}
