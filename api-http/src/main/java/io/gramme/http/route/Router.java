package io.gramme.http.route;

import io.gramme.buckets.BucketProperties;
import io.gramme.http.access.AuditLog;
import io.gramme.http.access.SecurityCounts;
import io.gramme.http.admin.BackupResource;
import io.gramme.http.admin.ConnectBackResource;
import io.gramme.http.admin.ReloadResource;
import io.gramme.http.admin.RingResource;
import io.gramme.http.admin.SecurityResource;
import io.gramme.http.admin.UserResource;
import io.gramme.http.bucket.ListingResource;
import io.gramme.http.bucket.PropertiesResource;
import io.gramme.http.bucket.TypesResource;
import io.gramme.http.datatype.DataTypeResource;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.BucketPath.Form;
import io.gramme.http.exchange.ContentMd5;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Limits;
import io.gramme.http.exchange.MemoryBudget;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.RequestTarget;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.metrics.MetricsResource;
import io.gramme.http.metrics.Operation;
import io.gramme.http.metrics.RequestMetrics;
import io.gramme.http.object.ObjectResource;
import io.gramme.http.page.OperatorsPage;
import io.gramme.http.system.OverviewResource;
import io.gramme.http.system.SystemResource;
import io.gramme.model.Bucket;
import io.gramme.service.data.Buckets;
import io.gramme.service.listing.Listing;
import io.gramme.service.status.Admin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the resource for the path of a request. Thread-safe. */
public final class Router {

  private static final String OLD_BUCKET_METHODS = "HEAD, GET, POST, PUT";

  /** The beginnings of the paths, beside those of data, whose content belongs to the ring. */
  private static final List<String> OF_THE_RING =
      List.of("/admin/bucket-types", "/admin/users", "/admin/grants", "/admin/security");

  private final Admin admin;
  private final Buckets buckets;
  private final ObjectResource objects;
  private final DataTypeResource dataTypes;
  private final PropertiesResource properties;
  private final TypesResource types;
  private final ListingResource listing;
  private final SystemResource system;
  private final RequestMetrics metrics;
  private final AuditLog audit;
  private final Map<String, Function<Request, DeferredResponse>> table;

  /**
   * @param counts the counts for operators, and the audit log
   * @param operatorPort the operator port; 0 if there is none
   * @param hasPage whether the node serves the operators' page
   * @param memory the memory budget for requests and responses
   */
  public Router(
      Services services,
      SecurityCounts counts,
      int operatorPort,
      boolean hasPage,
      Limits limits,
      MemoryBudget memory) {
    this.admin = services.admin();
    this.listing = new ListingResource(services.listing(), limits, memory.responses());
    this.buckets = services.buckets();
    this.objects = new ObjectResource(services.store(), limits);
    this.dataTypes = new DataTypeResource(services.store(), limits);
    this.properties = new PropertiesResource(buckets, limits);
    this.types = new TypesResource(buckets, properties);
    this.system = new SystemResource(admin, operatorPort, memory, counts);
    this.metrics = services.metrics().requests();
    this.audit = counts.audit();
    this.table =
        new HashMap<>(
            table(
                system,
                new OverviewResource(admin, services.overview(), operatorPort),
                new MetricsResource(services.metrics()),
                new RingResource(services.ring(), limits),
                new BackupResource(services.backups(), limits),
                types,
                new UserResource(services.security().access(), limits),
                new SecurityResource(services.security(), admin, counts, limits)));
    table.put("/admin/reload", new ReloadResource(services.reload())::reload);
    table.put("/admin/connect-back", new ConnectBackResource()::reached);
    if (hasPage) table.put(OperatorsPage.PATH, new OperatorsPage()::deferred);
  }

  /** Whether a request is a health check: {@code /ping} or {@code /health/...}. */
  public static boolean isHealthCheck(RequestTarget target) {
    if (target.segments().isEmpty()) return false;
    String first = target.segments().get(0).text();
    return first.equals("ping") || first.equals("health");
  }

  /** The response to a request. An unknown path results in 404. */
  DeferredResponse deferred(Request request) {
    List<Segment> path = request.target().segments();
    Optional<Response> problem = bodyProblem(request);
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    if (request.target() == RequestTarget.NO_PATH) return system.server(request);
    if (path.isEmpty()) return system.resources(request);
    String first = path.get(0).text();
    if (PortRoutes.DATA.contains(first) && !admin.isComplete()) return system.incomplete();
    return switch (first) {
      case "types" -> types(request, path);
      case "buckets" ->
          plain(request, path.subList(1, path.size()), Form.PLAIN, Bucket.DEFAULT_TYPE);
      case "riak" -> oldForm(request, path);
      default -> system(request, path);
    };
  }

  private static Optional<Response> bodyProblem(Request request) {
    return request.isRead() ? Optional.empty() : new ContentMd5(request).problem();
  }

  private DeferredResponse system(Request request, List<Segment> path) {
    String name = path.stream().map(Segment::text).collect(Collectors.joining("/", "/", ""));
    if (!admin.isComplete() && OF_THE_RING.stream().anyMatch(name::startsWith))
      return system.incomplete();
    String route = name.startsWith(OperatorsPage.PATH + "/") ? OperatorsPage.PATH : name;
    DeferredResponse deferred = table.getOrDefault(route, unknown -> notFound()).apply(request);
    return audit.changed(request, name, deferred);
  }

  /** All paths except those of keys, buckets and types, and of the files of the page. */
  public SortedSet<String> paths() {
    return new TreeSet<>(table.keySet());
  }

  private static Map<String, Function<Request, DeferredResponse>> table(
      SystemResource system,
      OverviewResource overview,
      MetricsResource metrics,
      RingResource ring,
      BackupResource backups,
      TypesResource types,
      UserResource users,
      SecurityResource security) {
    return Map.ofEntries(
        entry("/ping", system::ping),
        entry("/stats", system::stats),
        entry("/metrics", metrics::show),
        entry("/health/live", system::live),
        entry("/health/ready", system::ready),
        entry("/openapi.json", system::openApi),
        entry("/admin/members", system::members),
        entry("/admin/hints", system::hints),
        entry("/admin/anti-entropy", system::antiEntropy),
        entry("/admin/slow", system::slow),
        entry("/admin/consistency", system::consistency),
        entry("/admin/overview", overview::cluster),
        entry("/admin/bucket-types", types::all),
        entry("/internal/self", system::self),
        entry("/internal/overview", overview::report),
        entry("/internal/cut", system::cut),
        entry("/internal/replica", system::replica),
        entry("/internal/ring", ring::shared),
        entry("/internal/records", backups::records),
        entry("/admin/backups", backups::backups),
        entry("/admin/ring", system::ring),
        entry("/admin/ring/create", ring::create),
        // The deprecated alias.
        entry("/admin/ring/found", ring::create),
        entry("/admin/ring/join", ring::join),
        entry("/admin/ring/changes", ring::changes),
        entry("/admin/plan", ring::plan),
        entry("/admin/ring/commit", ring::commit),
        entry("/admin/transfers", ring::transfers),
        entry("/admin/transfers/pause", ring::pause),
        entry("/admin/transfers/resume", ring::resume),
        entry("/admin/security", security::security),
        entry("/admin/users", users::users),
        entry("/admin/users/remove", users::remove),
        entry("/admin/users/secrets", users::addSecret),
        entry("/admin/users/secrets/remove", users::removeSecret),
        entry("/admin/grants", users::grant),
        entry("/admin/grants/revoke", users::revoke));
  }

  private static Map.Entry<String, Function<Request, DeferredResponse>> entry(
      String path, Function<Request, DeferredResponse> deferred) {
    return Map.entry(path, deferred);
  }

  /** {@code /types}, {@code /types/T}, {@code /types/T/props} and {@code /types/T/buckets...}. */
  private DeferredResponse types(Request request, List<Segment> path) {
    if (path.size() == 1) return types.names(request);
    String type = path.get(1).text();
    if (path.size() == 2) return audit.changed(request, "", types.one(request, type));
    String what = path.get(2).text();
    if (what.equals("buckets"))
      return plain(request, path.subList(3, path.size()), Form.TYPED, type);
    return what.equals("props") && path.size() == 3
        ? audit.changed(request, "", types.properties(request, type))
        : notFound();
  }

  /** The paths below {@code /buckets}. */
  private DeferredResponse plain(Request request, List<Segment> rest, Form form, String type) {
    if (rest.isEmpty()) {
      boolean exists = Bucket.isTypeName(type) && buckets.ofType(type).isPresent();
      return exists ? bucketsOf(request, type) : unknownType(type);
    }
    if (rest.size() < 2 || rest.size() > 3) return notFound();
    String what = rest.get(1).text();
    boolean isKey = what.equals("keys") || what.equals("datatypes");
    if (!isKey && !(what.equals("props") && rest.size() == 2)) return notFound();
    BucketPath path = new BucketPath(form, type, rest.get(0));
    Optional<DeferredResponse> pathProblem = pathProblem(path);
    if (pathProblem.isPresent()) return pathProblem.get();
    Optional<BucketProperties> existing = buckets.of(path.toBucket());
    if (existing.isEmpty()) return unknownType(type);
    if (what.equals("datatypes")) return dataType(request, path, existing.get(), rest);
    if (rest.size() == 3) return object(request, path, existing.get(), rest.get(2));
    if (what.equals("props")) return properties(request, path, existing.get());
    return request.method().equals("POST")
        ? create(request, path, existing.get())
        : keysOf(request, path, Map.of());
  }

  /** {@code .../datatypes} and {@code .../datatypes/K}. */
  private DeferredResponse dataType(
      Request request, BucketPath path, BucketProperties existing, List<Segment> rest) {
    if (rest.size() == 3 && rest.get(2).isEmpty()) return notFound();
    long startNanos = metrics.now();
    DeferredResponse deferred =
        rest.size() == 3
            ? dataTypes.deferred(request, path, existing, rest.get(2))
            : dataTypes.create(request, path, existing);
    if (request.method().equals("OPTIONS")) return deferred;
    return metrics.measured(Operation.ofKey(request.method()), path.type(), startNanos, deferred);
  }

  /** {@code /riak}, {@code /riak/B} and {@code /riak/B/K}. */
  private DeferredResponse oldForm(Request request, List<Segment> segments) {
    if (segments.size() == 1) return bucketsOf(request, Bucket.DEFAULT_TYPE);
    if (segments.size() > 3) return notFound();
    BucketPath path = new BucketPath(Form.OLD, Bucket.DEFAULT_TYPE, segments.get(1));
    Optional<DeferredResponse> pathProblem = pathProblem(path);
    if (pathProblem.isPresent()) return pathProblem.get();
    Optional<BucketProperties> existing = buckets.of(path.toBucket());
    if (existing.isEmpty()) return unknownType(path.type());
    if (segments.size() == 3) return object(request, path, existing.get(), segments.get(2));
    return switch (request.method()) {
      case "GET", "HEAD" -> oldBucket(request, path, existing.get());
      case "PUT" -> change(request, path, existing.get());
      case "POST" -> create(request, path, existing.get());
      default -> DeferredResponse.now(Response.notAllowed(request, OLD_BUCKET_METHODS));
    };
  }

  private DeferredResponse oldBucket(Request request, BucketPath path, BucketProperties existing) {
    Map<String, Object> fields =
        request.query().has("props", "false")
            ? Map.of()
            : PropertiesResource.document(path, existing);
    return keysOf(request, path, fields);
  }

  private DeferredResponse keysOf(Request request, BucketPath path, Map<String, Object> fields) {
    long startNanos = metrics.now();
    DeferredResponse deferred =
        listing.deferred(request, new Listing.Keys(path.toBucket()), fields);
    return metrics.measured(Operation.LIST, path.type(), startNanos, deferred);
  }

  private DeferredResponse bucketsOf(Request request, String type) {
    long startNanos = metrics.now();
    DeferredResponse deferred = listing.deferred(request, new Listing.BucketNames(type), Map.of());
    return metrics.measured(Operation.LIST, type, startNanos, deferred);
  }

  private DeferredResponse create(Request request, BucketPath path, BucketProperties existing) {
    if (existing.dataType().isPresent())
      return DeferredResponse.now(DataTypeResource.valuesRefused(existing.dataType().get()));
    long startNanos = metrics.now();
    return metrics.measured(
        Operation.PUT, path.type(), startNanos, objects.create(request, path, existing));
  }

  private DeferredResponse properties(Request request, BucketPath path, BucketProperties existing) {
    long startNanos = metrics.now();
    return metrics.measured(
        Operation.PROPERTIES,
        path.type(),
        startNanos,
        audit.changed(request, "", properties.deferred(request, path, existing)));
  }

  private DeferredResponse change(Request request, BucketPath path, BucketProperties existing) {
    long startNanos = metrics.now();
    return metrics.measured(
        Operation.PROPERTIES,
        path.type(),
        startNanos,
        audit.changed(request, "", properties.change(request, path, existing)));
  }

  private DeferredResponse object(
      Request request, BucketPath path, BucketProperties existing, Segment key) {
    if (key.isEmpty()) return notFound();
    long startNanos = metrics.now();
    DeferredResponse deferred =
        existing.dataType().isPresent() && !request.method().equals("DELETE")
            ? valueOfDataType(request, path, existing, key)
            : objects.deferred(request, path, existing, key);
    // OPTIONS does not read the key, so it is not measured.
    if (request.method().equals("OPTIONS")) return deferred;
    return metrics.measured(Operation.ofKey(request.method()), path.type(), startNanos, deferred);
  }

  /** The methods of a key whose bucket accepts operations only. */
  private DeferredResponse valueOfDataType(
      Request request, BucketPath path, BucketProperties existing, Segment key) {
    return switch (request.method()) {
      case "GET", "HEAD" -> dataTypes.readAsObject(request, path, existing, key);
      case "PUT", "POST" ->
          DeferredResponse.now(DataTypeResource.valuesRefused(existing.dataType().orElseThrow()));
      default -> objects.deferred(request, path, existing, key);
    };
  }

  private static Optional<DeferredResponse> pathProblem(BucketPath path) {
    if (!Bucket.isTypeName(path.type())) return Optional.of(unknownType(path.type()));
    if (path.bucket().isEmpty()) return Optional.of(notFound());
    if (path.hasValidName()) return Optional.empty();
    return Optional.of(
        DeferredResponse.now(
            Response.text(
                400, "a bucket's name has at most " + Bucket.MAX_NAME_BYTES + " bytes\n")));
  }

  private static DeferredResponse notFound() {
    return DeferredResponse.now(Response.noSuchResource());
  }

  private static DeferredResponse unknownType(String type) {
    return DeferredResponse.now(TypesResource.unknown(type));
  }
}
