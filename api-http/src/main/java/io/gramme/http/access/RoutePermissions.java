package io.gramme.http.access;

import io.gramme.access.GrantScope;
import io.gramme.access.Permission;
import io.gramme.http.access.Requirement.Sender;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Segment;
import io.gramme.model.Bucket;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of permissions: what each method of each path needs. It reads a path as the router
 * does. OPTIONS needs the same as GET, and all other methods the same as a change.
 */
public final class RoutePermissions {

  private static final String EXPLAIN = "X-Gramme-Explain";

  /**
   * The paths that begin with neither {@code buckets}, {@code types} nor {@code riak}. The longest
   * path that matches decides.
   */
  private static final List<Row> ROWS =
      Stream.of(
              Row.of("/", Requirement.ANY_USER),
              Row.of("/openapi.json", Requirement.ANY_USER),
              Row.of("/ping", Requirement.NOTHING),
              Row.below("/health", Requirement.NOTHING),
              // Without the permission observe, the response has only the versions.
              Row.of("/stats", Requirement.ANY_USER),
              Row.of("/metrics", anywhere(Permission.OBSERVE)),
              Row.below("/ui", anywhere(Permission.OBSERVE)),
              Row.below("/admin", anywhere(Permission.OBSERVE))
                  .withChange(anywhere(Permission.OPERATE)),
              Row.of("/admin/ring", Requirement.ANY_USER).withChange(anywhere(Permission.OPERATE)),
              Row.below("/admin/security", anywhere(Permission.SECURE)),
              Row.below("/admin/users", anywhere(Permission.SECURE)),
              Row.below("/admin/grants", anywhere(Permission.SECURE)),
              Row.below("/internal", nodes(Sender.MEMBER)),
              // A node sends these two before it joins.
              Row.of("/internal/ring", nodes(Sender.NODE)),
              Row.of("/internal/self", nodes(Sender.NODE, Permission.OBSERVE))
                  .withChange(nodes(Sender.MEMBER)),
              Row.of("/internal/records", nodes(Sender.MEMBER))
                  .withChange(nodes(Sender.MEMBER, Permission.OPERATE)))
          .sorted(Comparator.comparing((Row row) -> row.path().length()).reversed())
          .toList();

  private RoutePermissions() {}

  /**
   * A row of the table.
   *
   * @param hasPathsBelow whether the row also applies to longer paths
   */
  private record Row(String path, boolean hasPathsBelow, Requirement read, Requirement change) {

    static Row of(String path, Requirement both) {
      return new Row(path, false, both, both);
    }

    static Row below(String path, Requirement both) {
      return new Row(path, true, both, both);
    }

    Row withChange(Requirement other) {
      return new Row(path, hasPathsBelow, read, other);
    }

    boolean matches(String name) {
      return name.startsWith(path)
          && (name.length() == path.length() || hasPathsBelow && name.charAt(path.length()) == '/');
    }
  }

  private static Requirement anywhere(Permission permission) {
    return Requirement.of(GrantScope.ANY, permission);
  }

  private static Requirement nodes(Sender sender, Permission... instead) {
    return new Requirement(sender, List.of(instead), GrantScope.ANY);
  }

  /** What a request needs; empty if the table has no entry for its path. */
  static Optional<Requirement> of(Request head) {
    List<Segment> path = head.target().segments();
    return switch (path.isEmpty() ? "" : path.get(0).text()) {
      case "types" -> types(head, path);
      case "buckets" -> buckets(head, path.subList(1, path.size()), Bucket.DEFAULT_TYPE);
      case "riak" -> oldForm(head, path);
      // The target of OPTIONS *.
      case "*" -> Optional.of(Requirement.ANY_USER);
      default -> system(head);
    };
  }

  /** The segments are joined again, because the router does not distinguish encoded slashes. */
  static String name(Request head) {
    return head.target().segments().stream()
        .map(Segment::text)
        .collect(Collectors.joining("/", "/", ""));
  }

  private static Optional<Requirement> system(Request head) {
    String name = name(head);
    return ROWS.stream()
        .filter(row -> row.matches(name))
        .findFirst()
        .map(row -> isRead(head) ? row.read() : row.change());
  }

  static boolean isRead(Request head) {
    return head.isRead() || head.method().equals("OPTIONS");
  }

  /** {@code /types}, {@code /types/T}, {@code /types/T/props} and {@code /types/T/buckets...}. */
  private static Optional<Requirement> types(Request head, List<Segment> path) {
    if (path.size() == 1) return ofType(head, GrantScope.ANY);
    String type = path.get(1).text();
    if (path.size() == 2) return ofType(head, GrantScope.ofType(type));
    String what = path.get(2).text();
    if (what.equals("buckets")) return buckets(head, path.subList(3, path.size()), type);
    return what.equals("props") && path.size() == 3
        ? ofType(head, GrantScope.ofType(type))
        : Optional.empty();
  }

  private static Optional<Requirement> ofType(Request head, GrantScope on) {
    return needs(on, isRead(head) ? Permission.GET_BUCKET_TYPE : Permission.SET_BUCKET_TYPE);
  }

  /** The paths below {@code buckets}. */
  private static Optional<Requirement> buckets(Request head, List<Segment> rest, String type) {
    if (rest.isEmpty()) return needs(GrantScope.ofType(type), Permission.LIST_BUCKETS);
    if (rest.size() == 1) return Optional.empty();
    GrantScope on = bucket(type, rest.get(0));
    boolean isKey = rest.size() == 3;
    return switch (rest.get(1).text()) {
      case "keys", "datatypes" -> {
        if (rest.size() > 3) yield Optional.empty();
        yield isKey
            ? key(head, on)
            : isRead(head) ? needs(on, Permission.LIST_KEYS) : put(head, on);
      }
      case "props" -> rest.size() == 2 ? properties(head, on) : Optional.empty();
      default -> Optional.empty();
    };
  }

  /** {@code /riak}, {@code /riak/B} and {@code /riak/B/K}. */
  private static Optional<Requirement> oldForm(Request head, List<Segment> path) {
    if (path.size() == 1)
      return needs(GrantScope.ofType(Bucket.DEFAULT_TYPE), Permission.LIST_BUCKETS);
    if (path.size() > 3) return Optional.empty();
    GrantScope on = bucket(Bucket.DEFAULT_TYPE, path.get(1));
    if (path.size() == 3) return key(head, on);
    if (head.method().equals("POST")) return put(head, on);
    if (!isRead(head)) return properties(head, on);
    return head.query().has("props", "false")
        ? needs(on, Permission.LIST_KEYS)
        : needs(on, Permission.LIST_KEYS, Permission.GET_BUCKET);
  }

  private static Optional<Requirement> key(Request head, GrantScope on) {
    if (isRead(head)) return needs(on, Permission.GET);
    return head.method().equals("DELETE") ? needs(on, Permission.DELETE) : put(head, on);
  }

  /** The response to a write can contain the stored value, or describe it. */
  private static Optional<Requirement> put(Request head, GrantScope on) {
    boolean returnsValue =
        head.query().has("returnbody", "true") || head.header(EXPLAIN).isPresent();
    return returnsValue ? needs(on, Permission.PUT, Permission.GET) : needs(on, Permission.PUT);
  }

  private static Optional<Requirement> properties(Request head, GrantScope on) {
    return needs(on, isRead(head) ? Permission.GET_BUCKET : Permission.SET_BUCKET);
  }

  private static Optional<Requirement> needs(GrantScope on, Permission... permissions) {
    return Optional.of(Requirement.of(on, permissions));
  }

  /** An invalid name is no bucket. Its request needs a grant for the whole type. */
  private static GrantScope bucket(String type, Segment name) {
    boolean isValid =
        Bucket.isTypeName(type) && !name.isEmpty() && name.bytes().size() <= Bucket.MAX_NAME_BYTES;
    return isValid ? GrantScope.of(new Bucket(type, name.bytes())) : GrantScope.ofType(type);
  }
}
