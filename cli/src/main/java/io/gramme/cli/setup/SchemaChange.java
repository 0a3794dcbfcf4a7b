package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeSession;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A change of a type or bucket, by the routes and with the permissions of clients. */
public sealed interface SchemaChange extends Change {

  Scope scope();

  /** Creates a type. */
  record CreateType(Scope scope, Map<String, Object> values) implements SchemaChange {
    @Override
    public String text() {
      return "create the "
          + RingProperties.nameOf(scope)
          + (values.isEmpty() ? "" : " with " + listed(values));
    }

    @Override
    public void carryOut(NodeSession session) {
      String path = "/types/" + RingProperties.path(scope).type();
      new Requests(session).change(text(), "POST", path, body(values));
    }
  }

  /** Sets some properties of a type or bucket. */
  record SetProperties(Scope scope, Map<String, Object> values) implements SchemaChange {
    @Override
    public String text() {
      return "set " + listed(values) + " in the " + RingProperties.nameOf(scope);
    }

    @Override
    public void carryOut(NodeSession session) {
      String path = RingProperties.path(scope).propertiesPath();
      new Requests(session).change(text(), "PUT", path, body(values));
    }
  }

  /** Declares one index of a bucket, or changes its field. It undoes no concurrent declaration. */
  record DeclareIndex(Scope scope, String name, String field) implements SchemaChange {
    @Override
    public String text() {
      return "declare the index %s on '%s' in the %s"
          .formatted(name, field, RingProperties.nameOf(scope));
    }

    @Override
    public void carryOut(NodeSession session) {
      new Requests(session)
          .change(text(), "PUT", pathOf(scope, name), NodeSession.document("field", field));
    }
  }

  /** Removes one index of a bucket. */
  record RemoveIndex(Scope scope, String name) implements SchemaChange {
    @Override
    public String text() {
      return "remove the index " + name + " from the " + RingProperties.nameOf(scope);
    }

    @Override
    public void carryOut(NodeSession session) {
      new Requests(session)
          .change(text(), "DELETE", pathOf(scope, name), MissingNode.getInstance());
    }
  }

  private static String pathOf(Scope bucket, String index) {
    return RingProperties.path(bucket).declarationsPath()
        + "/"
        + PercentCode.encode(Blob.utf8(index));
  }

  private static JsonNode body(Map<String, Object> values) {
    return JsonObjects.MAPPER.valueToTree(Map.of("props", values));
  }

  private static String listed(Map<String, Object> values) {
    return new TreeMap<>(values)
        .entrySet().stream()
            .map(each -> each.getKey() + "=" + shown(each.getValue()))
            .collect(Collectors.joining(", "));
  }

  private static Object shown(Object value) {
    return value instanceof Map ? JsonObjects.MAPPER.valueToTree(value) : value;
  }
}
