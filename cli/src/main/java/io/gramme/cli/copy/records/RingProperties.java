package io.gramme.cli.copy.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Ascii;
import com.google.common.primitives.Longs;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.Retries;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.PropertyComparison;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.documents.Documents;
import io.gramme.documents.KeyPresence;
import io.gramme.service.backup.RecordPage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The types and buckets of the ring that receives a restore or an import. Each method throws {@link
 * StoppedException} if its request fails.
 *
 * <p>The routes below {@code /admin/restore} need only the permission {@code operate}, like the
 * records.
 *
 * @param session the node of the ring
 * @param readsAsClient whether {@link #read} uses the route of clients, with their permissions
 * @param shownWarnings the warnings of the node that are printed already
 */
public record RingProperties(
    NodeSession session, boolean readsAsClient, Set<String> shownWarnings) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The document of properties. */
  private record Properties(Map<String, Object> props) {}

  public RingProperties(NodeSession session) {
    this(session, false, ConcurrentHashMap.newKeySet());
  }

  /** For a command that only reads, and whose user need not have the permission {@code operate}. */
  public static RingProperties readingAsClient(NodeSession session) {
    return new RingProperties(session, true, ConcurrentHashMap.newKeySet());
  }

  /** Returns the name of a type or bucket for messages. */
  public static String nameOf(Scope scope) {
    return scope.isType()
        ? "bucket type " + scope.type()
        : "bucket " + scope.type() + "/" + new Excerpt(scope.bucket().text());
  }

  /**
   * Returns the effective properties; empty if the type does not exist. It refuses those of a node
   * that may have missed changes.
   */
  public Optional<BucketProperties> read(Scope scope) {
    NodeResponse response =
        get(readsAsClient ? path(scope).propertiesPath() : propertiesPath(scope));
    if (response.status() == HttpStatus.SC_NOT_FOUND) return Optional.empty();
    JsonNode tree = done("read the " + nameOf(scope), response);
    return Optional.of(
        BucketProperties.DEFAULT_TYPE.with(JSON.convertValue(tree, Properties.class).props()));
  }

  /** Returns whether a quorum finds a key in a type that exists, or in one of its buckets. */
  public boolean hasKeys(Scope scope) {
    String what = "list the " + nameOf(scope) + " before it writes there";
    JsonNode tree = done(what, get("/admin/restore/keys" + query(scope)));
    return Documents.read(tree, KeyPresence.class).hasKeys();
  }

  /** The setting {@code gramme.limits.state-bytes}; empty if the node does not state it. */
  public Optional<Long> maxStateBytes(Bucket bucket) {
    ObjectPath path = path(Scope.of(bucket));
    return exchange(
            ObjectRequest.of("POST", path.bucketsPath() + "/" + path.bucket() + "/records")
                .with("Content-Type", "application/octet-stream")
                .with(RecordPage.request(List.of())))
        .header(Ascii.toLowerCase(RecordPage.STATE_BYTES_HEADER))
        .map(Longs::tryParse);
  }

  public void create(Scope type, Map<String, Object> values) {
    done("create the " + nameOf(type), send("POST", propertiesPath(type), values));
  }

  public void change(Scope scope, Map<String, Object> values) {
    done("change the " + nameOf(scope), send("PUT", propertiesPath(scope), values));
  }

  /**
   * Gives a bucket without keys the {@linkplain PropertyComparison#equalOwnValues own values} of
   * its original that it only inherits so far. Call it after all other changes of the bucket.
   */
  public void keepOwn(Scope bucket, Side original) {
    if (original.own().isEmpty()) return;
    Map<String, Object> values =
        read(Scope.ofType(bucket.type()))
            .flatMap(type -> read(bucket).map(effective -> new Side(effective, type)))
            .<Map<String, Object>>map(
                here -> new PropertyComparison(original, here).equalOwnValues())
            .orElse(Map.of());
    if (!values.isEmpty() && !hasKeys(bucket)) change(bucket, values);
  }

  private NodeResponse send(String method, String path, Map<String, Object> values) {
    String body = JSON.valueToTree(new Properties(values)).toString();
    return shown(
        exchange(
            ObjectRequest.of(method, path)
                .with("Content-Type", "application/json")
                .with(Blob.utf8(body).bytes())));
  }

  private static String propertiesPath(Scope scope) {
    return "/admin/restore/properties" + query(scope);
  }

  private static String query(Scope scope) {
    String bucket = Base64.getUrlEncoder().withoutPadding().encodeToString(scope.bucket().bytes());
    return "?type=" + path(scope).type() + (scope.isType() ? "" : "&bucket=" + bucket);
  }

  /** Returns the names of a type or bucket as parts of a path. */
  public static ObjectPath path(Scope scope) {
    return new ObjectPath(segment(Blob.utf8(scope.type())), segment(scope.bucket()), "");
  }

  /** Escapes dots too, because proxies resolve {@code .} and {@code ..} as directories. */
  private static String segment(Blob name) {
    return PercentCode.encode(name).replace(".", "%2E");
  }

  /** Prints each warning once. */
  private NodeResponse shown(ObjectResponse response) {
    for (String warning : response.warnings())
      if (shownWarnings.add(warning)) {
        session.console().endProgress();
        session.console().errorLine("Warning: " + warning + ".");
      }
    return NodeResponse.of(response);
  }

  private ObjectResponse exchange(ObjectRequest request) {
    try {
      return session.exchange(request);
    } catch (NodeUnreachableException e) {
      throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
  }

  /** It waits for a node that has stalled, or whose peers are still starting. */
  private NodeResponse get(String path) {
    ObjectResponse response =
        Retries.LONG.of(
            session.console(),
            () -> exchange(ObjectRequest.of("GET", path)),
            RingProperties::isCutOff);
    if (isCutOff(response))
      throw new StoppedException(
          NodeResponse.Exit.UNREACHABLE,
          cannot(
              "show the properties of the ring: "
                  + CatalogKeeper.CUT_OFF
                  + ". Repeat the command when status --cluster exits with 0."));
    return shown(response);
  }

  private static boolean isCutOff(ObjectResponse response) {
    return response.warnings().contains(CatalogKeeper.CUT_OFF);
  }

  private JsonNode done(String what, NodeResponse response) {
    if (!response.isDone()) throw StoppedException.of(cannot(what), response);
    return response.tree();
  }

  private String cannot(String what) {
    return "The node at " + session.node() + " cannot " + what;
  }
}
