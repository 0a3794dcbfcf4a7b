package io.gramme.http.admin;

import com.google.common.collect.Lists;
import io.gramme.api.text.UnknownPart;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Level;
import io.gramme.cluster.access.Password;
import io.gramme.cluster.access.Permission;
import io.gramme.cluster.access.Secret;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Network;
import io.gramme.core.model.NodeId;
import io.gramme.documents.Documents;
import io.gramme.service.ring.MembershipRequest;
import io.gramme.service.security.Access;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The JSON object of an operator's request. Each method throws {@link IllegalArgumentException} for
 * an invalid field, with an error text for the operator.
 */
final class Document {

  private static final int MAX_MEMBERS = 1_000;
  private static final int MAX_CHARACTERS = 300;
  private static final char DELETE = 0x7f;
  private static final String PERMISSIONS =
      Arrays.stream(Permission.values()).map(Permission::text).collect(Collectors.joining(", "));
  private static final String KINDS = "join, leave, replace, force-remove, capacity or zone";

  private final Map<String, Object> fields;

  Document(Map<String, Object> fields) {
    this.fields = fields;
  }

  /** The whole request, if another node has sent it. */
  <T extends Record> T as(Class<T> type) {
    return Documents.read(Documents.tree(fields), type);
  }

  boolean has(String name) {
    return fields.containsKey(name);
  }

  private Object value(String name) {
    return fields.get(name);
  }

  /** Rejects all other fields, which would have no effect. */
  Document only(List<String> names) {
    for (String name : fields.keySet())
      if (!names.contains(name))
        throw new IllegalArgumentException(new UnknownPart("field", name, names).sentence());
    return this;
  }

  /** A text that is not empty. It is short and printable, because logs and errors contain it. */
  String text(String name) {
    if (value(name) instanceof String text && !text.isBlank()) return printable(name, text.strip());
    throw new IllegalArgumentException("\"" + name + "\" is required, and must be a text");
  }

  private static String printable(String name, String text) {
    if (text.length() <= MAX_CHARACTERS && text.chars().allMatch(c -> c >= ' ' && c < DELETE))
      return text;
    throw new IllegalArgumentException(
        "\"" + name + "\" has at most " + MAX_CHARACTERS + " characters, all of them ASCII");
  }

  /** A truth value; false by default. */
  boolean flag(String name) {
    Object value = has(name) ? value(name) : false;
    if (value instanceof Boolean flag) return flag;
    throw new IllegalArgumentException("\"" + name + "\" must be true or false");
  }

  /** A whole number from 1 to a maximum. */
  int count(String name, int max) {
    if (value(name) instanceof Integer count && count >= 1 && count <= max) return count;
    throw new IllegalArgumentException("\"" + name + "\" must be a number from 1 to " + max);
  }

  /** A node. */
  NodeId node(String name) {
    return new NodeId(text(name));
  }

  /** A node's address. */
  Endpoint endpoint(String name) {
    return new Endpoint(text(name));
  }

  /** One or more addresses of nodes, without duplicates. */
  List<Endpoint> endpoints(String name) {
    if (!(value(name) instanceof List<?> list) || list.isEmpty())
      throw new IllegalArgumentException(
          "\"" + name + "\" is required, and must be a list of host:port");
    if (list.size() > MAX_MEMBERS)
      throw new IllegalArgumentException(
          "\"" + name + "\" has more than " + MAX_MEMBERS + " nodes");
    Set<Endpoint> endpoints = new LinkedHashSet<>();
    for (Object each : list) {
      Endpoint endpoint = new Endpoint(printable(name, String.valueOf(each).strip()));
      if (!endpoints.add(endpoint))
        throw new IllegalArgumentException("\"" + name + "\" contains " + endpoint + " twice");
    }
    return List.copyOf(endpoints);
  }

  /** The change to stage. */
  MembershipRequest request() {
    String kind = text("change");
    return switch (kind) {
      case "join" -> new MembershipRequest.Join(ofChange("by").endpoint("by"));
      case "leave" -> new MembershipRequest.Leave(ofChange("node").node("node"));
      case "replace" ->
          new MembershipRequest.Replace(ofChange("node", "by").node("node"), endpoint("by"));
      case "force-remove" -> new MembershipRequest.ForceRemove(ofChange("node").node("node"));
      case "capacity" ->
          new MembershipRequest.Capacity(ofChange("node", "capacity").node("node"), capacity());
      case "zone" -> new MembershipRequest.Zone(ofChange("node", "zone").node("node"), zone());
      default ->
          throw new IllegalArgumentException(
              "\"" + new Excerpt(kind) + "\" is not a change; use " + KINDS);
    };
  }

  private Document ofChange(String... names) {
    return only(Lists.asList("change", names));
  }

  /** The networks of a user; none if the field is missing. */
  List<Network> networks(String name) {
    return texts(name, false).stream()
        .map(text ->
            Network.parse(text)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "\"" + text + "\" is not a network, as for example 10.1.0.0/16")))
        .toList();
  }

  /** How a new user proves its identity. */
  Access.NewLogin login() {
    Access.NewLogin login = new Access.NewLogin(secret(), password("password"));
    if (login.secret().isPresent() && login.password().isPresent())
      throw new IllegalArgumentException("a user has a \"secret\" or a \"password\", not both");
    return login;
  }

  /** A secret that the client has created; empty if the field is missing. */
  Optional<String> secret() {
    if (!has("secret")) return Optional.empty();
    if (value("secret") instanceof String text && Secret.isValid(text)) return Optional.of(text);
    throw new IllegalArgumentException(
        "\"secret\" must be 32 random bytes in the URL form of Base64, without padding");
  }

  /** The id that all copies of a change have; {@link ChangeId#NONE} if the field is missing. */
  ChangeId changeId() {
    if (!has(ChangeId.FIELD)) return ChangeId.NONE;
    return ChangeId.parse(text(ChangeId.FIELD))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "\"" + ChangeId.FIELD + "\" must be 16 random hexadecimal digits"));
  }

  /** A new password; empty if the field is missing. */
  private Optional<String> password(String name) {
    if (!has(name)) return Optional.empty();
    if (value(name) instanceof String text && Password.isValid(text)) return Optional.of(text);
    throw new IllegalArgumentException(
        "\""
            + name
            + "\" must have 1 to "
            + Password.MAX_CHARACTERS
            + " characters, without line breaks");
  }

  /** The permissions of a grant, at least one. */
  Set<Permission> permissions(String name) {
    Set<Permission> permissions = EnumSet.noneOf(Permission.class);
    for (String text : texts(name, true))
      permissions.add(
          Permission.parse(text)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "\"" + text + "\" is not a permission; use " + PERMISSIONS)));
    return permissions;
  }

  /** The scope of a grant. */
  GrantScope scope(String name) {
    if (value(name) instanceof String text) {
      Optional<GrantScope> scope = GrantScope.parse(text);
      if (scope.isPresent()) return scope.get();
    }
    throw new IllegalArgumentException(
        "\""
            + name
            + "\" is required, and must be any, TYPE, TYPE/BUCKET or TYPE/PREFIX*, with names"
            + " encoded as in a path");
  }

  private List<String> texts(String name, boolean isRequired) {
    Object value = has(name) ? value(name) : List.of();
    if (!(value instanceof List<?> list) || isRequired && list.isEmpty())
      throw new IllegalArgumentException("\"" + name + "\" must be a list of texts");
    if (list.size() > MAX_MEMBERS)
      throw new IllegalArgumentException(
          "\"" + name + "\" has more than " + MAX_MEMBERS + " texts");
    return list.stream().map(each -> printable(name, String.valueOf(each).strip())).toList();
  }

  /** A level of protection. */
  <L extends Enum<L> & Level> L level(String name, Class<L> levels) {
    String text = text(name);
    return Level.parse(levels, text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "\""
                    + new Excerpt(text)
                    + "\" is not a level; use "
                    + Arrays.stream(levels.getEnumConstants())
                        .map(Level::text)
                        .collect(Collectors.joining(", "))));
  }

  private int capacity() {
    if (value("capacity") instanceof Integer percent
        && percent >= 1
        && percent <= MembershipRequest.MAX_CAPACITY) return percent;
    throw new IllegalArgumentException(
        "\"capacity\" is required, and must be 1 to "
            + MembershipRequest.MAX_CAPACITY
            + " percent of a normal node");
  }

  private String zone() {
    if (value("zone") instanceof String zone && MembershipRequest.isZone(zone)) return zone;
    throw new IllegalArgumentException(
        "\"zone\" is required, and has up to 64 letters, digits, '-', '_' and '.'");
  }
}
