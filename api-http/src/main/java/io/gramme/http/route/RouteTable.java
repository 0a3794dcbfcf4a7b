package io.gramme.http.route;

import static io.gramme.api.access.Requirement.ANY_USER;
import static io.gramme.api.access.Requirement.NOTHING;
import static io.gramme.http.route.Row.forClients;
import static io.gramme.http.route.Row.forOperators;

import io.gramme.api.access.Requirement;
import io.gramme.api.access.Requirement.Sender;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Route;
import io.gramme.http.page.OperatorsPage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All paths except those of the data: their ports, methods, permissions and handlers.
 *
 * <p>A request that no method of a row serves has a requirement too, so that strangers learn
 * nothing from 404 and 405. OPTIONS needs the same as GET, and all other methods the same as a
 * change: that of the row, or else that of the path's area.
 */
public final class RouteTable {

  private static final Requirement OBSERVE = Requirement.of(GrantScope.ANY, Permission.OBSERVE);
  private static final Requirement OPERATE = Requirement.of(GrantScope.ANY, Permission.OPERATE);
  private static final Requirement SECURE = Requirement.of(GrantScope.ANY, Permission.SECURE);
  private static final Requirement OPERATOR = Requirement.of(Sender.OPERATOR);
  private static final Requirement MEMBER = Requirement.of(Sender.MEMBER);

  /** Also a node that has not joined yet. */
  private static final Requirement NODE = Requirement.of(Sender.NODE);

  private static final Map<String, Row> ROWS =
      Stream.of(ofNode(), ofRing(), ofSecurity(), ofRingKey(), ofPeers())
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableMap(Row::path, row -> row));

  /** The first area that contains a path decides. */
  private static final List<Area> AREAS =
      List.of(
          new Area("/health", NOTHING, NOTHING),
          new Area("/admin/security", SECURE, SECURE),
          new Area("/admin/users", SECURE, SECURE),
          new Area("/admin/grants", SECURE, SECURE),
          new Area("/admin", OBSERVE, OPERATE),
          new Area("/internal", MEMBER, MEMBER));

  private RouteTable() {}

  private static List<Row> ofNode() {
    return List.of(
        forClients("/").get(ANY_USER, to -> to.system()::resources),
        forClients("/openapi.json").get(ANY_USER, to -> to.system()::openApi),
        forClients("/ping").get(NOTHING, to -> to.system()::ping).as(Trait.HEALTH_CHECK),
        forClients("/health/live").get(NOTHING, to -> to.system()::live).as(Trait.HEALTH_CHECK),
        forClients("/health/ready").get(NOTHING, to -> to.system()::ready).as(Trait.HEALTH_CHECK),
        forClients("/health/settled")
            .get(NOTHING, to -> to.overview()::settled)
            .as(Trait.HEALTH_CHECK),
        forClients("/health/may-stop")
            .get(NOTHING, to -> to.overview()::mayStop)
            .as(Trait.HEALTH_CHECK),
        // Without the permission observe, the response has only the versions.
        forOperators("/stats").get(ANY_USER, to -> to.system()::stats),
        forOperators("/metrics").get(OBSERVE, to -> to.metrics()::show),
        // The files contain no data. The page reads all that it shows with the grants of its user.
        forOperators(OperatorsPage.PATH)
            .get(ANY_USER, to -> to.page().orElseThrow()::deferred)
            .as(Trait.FOLDER)
            .unless(Resources::withoutPage),
        forOperators("/admin/hints").get(OBSERVE, to -> to.system()::hints),
        forOperators("/admin/anti-entropy").get(OBSERVE, to -> to.system()::antiEntropy),
        forOperators("/admin/slow").get(OBSERVE, to -> to.system()::slow),
        forOperators("/admin/consistency").get(OBSERVE, to -> to.system()::consistency),
        forOperators("/admin/connect-back")
            .get(OBSERVE, to -> to.connectBack()::reached)
            .taking("ports token"),
        forOperators("/admin/reload").post(OPERATE, to -> to.reload()::reload),
        forOperators("/admin/backups")
            .get(OBSERVE, to -> to.backups()::state)
            .post(OPERATE, to -> to.backups()::begin)
            .taking("of unrepaired unfilled"),
        forOperators("/admin/backups/prune").post(OPERATE, to -> to.backups()::prune),
        forOperators("/admin/restore/properties")
            .get(OPERATE, to -> to.restore()::properties)
            .post(OPERATE, to -> to.restore()::createType)
            .put(OPERATE, to -> to.restore()::change)
            .taking("type bucket")
            .unless(Resources::incomplete),
        forOperators("/admin/restore/mark")
            .get(OPERATE, to -> to.restore()::mark)
            .put(OPERATE, to -> to.restore()::changeMark)
            .taking("from to")
            .unless(Resources::incomplete),
        forOperators("/admin/restore/keys")
            .get(OPERATE, to -> to.restore()::keys)
            .taking("type bucket")
            .unless(Resources::incomplete));
  }

  private static List<Row> ofRing() {
    return List.of(
        forClients("/admin/ring").get(ANY_USER, to -> to.system()::ring),
        forOperators("/admin/members")
            .get(OBSERVE, to -> to.system()::members)
            .unless(Resources::withoutRing),
        forOperators("/admin/overview").get(OBSERVE, to -> to.overview()::cluster),
        forOperators("/admin/bucket-types")
            .get(OBSERVE, to -> to.types()::all)
            .unless(Resources::incomplete),
        forOperators("/admin/ring/create").post(OPERATE, to -> to.ring()::create),
        forOperators("/admin/ring/join").post(OPERATE, to -> to.ring()::join),
        forOperators("/admin/ring/changes")
            .get(OBSERVE, to -> to.ring()::staged)
            .post(OPERATE, to -> to.ring()::stage)
            .delete(OPERATE, to -> to.ring()::clear),
        forOperators("/admin/plan").get(OBSERVE, to -> to.ring()::plan),
        forOperators("/admin/ring/commit").post(OPERATE, to -> to.ring()::commit),
        forOperators("/admin/transfers").get(OBSERVE, to -> to.ring()::transfers),
        forOperators("/admin/transfers/pause").post(OPERATE, to -> to.ring()::pause),
        forOperators("/admin/transfers/resume").post(OPERATE, to -> to.ring()::resume));
  }

  /** Users and levels belong to the ring, so a node that is not complete does not know them. */
  private static List<Row> ofSecurity() {
    return Stream.of(
            forOperators("/admin/security")
                .get(SECURE, to -> to.security()::levels)
                .post(SECURE, to -> to.security()::changeLevel),
            forOperators("/admin/users")
                .get(SECURE, to -> to.users()::all)
                .post(SECURE, to -> to.users()::add),
            forOperators("/admin/users/remove").post(SECURE, to -> to.users()::remove),
            forOperators("/admin/users/secrets").post(SECURE, to -> to.users()::addSecret),
            forOperators("/admin/users/secrets/remove")
                .post(SECURE, to -> to.users()::removeSecret),
            forOperators("/admin/grants").post(SECURE, to -> to.users()::grant),
            forOperators("/admin/grants/revoke").post(SECURE, to -> to.users()::revoke))
        .map(row -> row.unless(Resources::incomplete))
        .toList();
  }

  /** A node needs its key before it can reach a ring, so these serve in every state. */
  private static List<Row> ofRingKey() {
    return List.of(
        forClients("/admin/security/ca").get(ANY_USER, to -> to.ringKey()::authorities),
        forOperators("/admin/security/key").post(OPERATOR, to -> to.ringKey()::keys),
        forOperators("/admin/security/token").post(OPERATOR, to -> to.ringKey()::token),
        forOperators("/admin/security/join").post(OPERATOR, to -> to.ringKey()::join),
        forOperators("/admin/security/enrolled").get(OPERATOR, to -> to.ringKey()::enrolled),
        forOperators("/admin/security/rotate").post(OPERATOR, to -> to.ringKey()::rotate),
        forOperators("/internal/ring-keys").post(OPERATOR, to -> to.ringKey()::adopt),
        forClients("/internal/enrol").post(NOTHING, to -> to.ringKey()::enrol).as(Trait.ENROLMENT));
  }

  private static List<Row> ofPeers() {
    return List.of(
        // Peers find the operator port of a node here.
        forClients("/internal/self")
            .get(Requirement.of(Sender.NODE, Permission.OBSERVE), to -> to.system()::self)
            .as(Trait.PROBE),
        forOperators("/internal/ring")
            .get(NODE, to -> to.ring()::snapshot)
            .post(NODE, to -> to.ring()::accept),
        forOperators("/internal/overview").get(MEMBER, to -> to.overview()::report),
        forOperators("/internal/records")
            .post(Requirement.of(Sender.MEMBER, Permission.OPERATE), to -> to.backups()::records)
            .as(Trait.IMPORT),
        forOperators("/internal/cut").put(MEMBER, to -> to.system()::cut),
        forOperators("/internal/replica").get(MEMBER, to -> to.system()::replica));
  }

  /** What a path and all paths below it need for a request that no row serves. */
  private record Area(String path, Requirement toRead, Requirement toChange) {

    Requirement needs(Request head) {
      return head.isChange() ? toChange : toRead;
    }
  }

  /** The paths of all rows. */
  public static SortedSet<String> paths() {
    return new TreeSet<>(ROWS.keySet());
  }

  /**
   * What a request needs. Empty for an unknown path outside of all areas: no permission allows it.
   */
  public static Optional<Requirement> needs(Request head) {
    Route route = head.route();
    if (route.isData()) return DataPermissions.needs(head);
    if (route instanceof Route.Server) return Optional.of(ANY_USER);
    Optional<Row> row = row(route);
    return row.flatMap(it -> it.methodLike(head))
        .map(Row.Method::needs)
        .or(() -> area(route).map(it -> it.needs(head)))
        .or(() -> row.map(it -> it.methods().get(0).needs()));
  }

  /**
   * Whether the port for clients serves a request. In an area that needs a permission, it serves
   * only the methods that a row gives it.
   */
  static boolean isForClients(Request head) {
    Route route = head.route();
    if (!(route instanceof Route.Named)) return true;
    Optional<Row> row = row(route).filter(Row::isForClients);
    return row.flatMap(it -> it.method(head)).isPresent()
        || area(route).map(it -> it.needs(head).equals(NOTHING)).orElse(row.isPresent());
  }

  /** The row that serves a route. */
  static Optional<Row> row(Route route) {
    if (!(route instanceof Route.Named named)) return Optional.empty();
    return Optional.ofNullable(ROWS.get(named.path()))
        .or(() ->
            ROWS.values().stream()
                .filter(row -> row.traits().contains(Trait.FOLDER) && named.isIn(row.path()))
                .findAny());
  }

  private static Optional<Area> area(Route route) {
    return route instanceof Route.Named named
        ? AREAS.stream().filter(area -> named.isIn(area.path())).findFirst()
        : Optional.empty();
  }
}
