package io.gramme.cluster.access;

import io.gramme.cluster.catalog.Horizon;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Network;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The format of users, grants and levels in journals and messages: a value whose attributes are the
 * fields. Later versions may add attributes and texts. What this version cannot read allows
 * nothing.
 */
final class EntryValue {

  private static final String FORMAT = "application/x-gramme-access";
  private static final HexFormat HEX = HexFormat.of();

  private final List<Attribute> attributes;

  private EntryValue(Value value) {
    attributes = value.attributes();
  }

  static Value of(SecurityLevels levels) {
    return value(
        Stream.of(
            new Attribute("clients", levels.clients().text()),
            new Attribute("access", levels.access().text())));
  }

  static SecurityLevels levels(Value value) {
    EntryValue entry = new EntryValue(value);
    return new SecurityLevels(
        entry.level(ClientLevel.class, "clients"), entry.level(AccessLevel.class, "access"));
  }

  /** An unknown level of a later version reads as the strictest one. */
  private <L extends Enum<L> & Level> L level(Class<L> type, String name) {
    L[] all = type.getEnumConstants();
    return texts(name)
        .findFirst()
        .map(text -> Level.parse(type, text).orElse(all[all.length - 1]))
        .orElse(all[0]);
  }

  /** The user without its grants, which have their own entries. */
  static Value of(User user) {
    List<Attribute> all = new ArrayList<>();
    all.add(new Attribute("id", HEX.toHexDigits(user.id())));
    user.from().forEach(network -> all.add(new Attribute("from", network.toString())));
    user.secrets().forEach(secret -> all.add(new Attribute("secret", hex(secret.hash()))));
    Password password = user.password();
    if (password.isSet())
      all.add(
          new Attribute(
              "password",
              password.rounds() + ":" + hex(password.salt()) + ":" + hex(password.hash())));
    return value(all.stream());
  }

  static User user(String name, Value value) {
    EntryValue entry = new EntryValue(value);
    try {
      return new User(
          name,
          entry.id("id"),
          entry.texts("from").map(EntryValue::network).toList(),
          entry.texts("secret").map(text -> new Secret(blob(text))).toList(),
          entry.texts("password").findFirst().map(EntryValue::password).orElse(Password.NONE),
          Map.of());
    } catch (IllegalArgumentException ofLaterVersion) {
      return User.conflicting(name);
    }
  }

  private static Network network(String text) {
    return Network.parse(text).orElseThrow(() -> new IllegalArgumentException(text));
  }

  private static Password password(String text) {
    String[] parts = text.split(":");
    if (parts.length != 3) throw new IllegalArgumentException("a password of another format");
    return new Password(Integer.parseInt(parts[0]), blob(parts[1]), blob(parts[2]));
  }

  static Value of(Grant grant) {
    return value(
        Stream.concat(
            Stream.of(new Attribute("user", HEX.toHexDigits(grant.userId()))),
            Arrays.stream(Permission.values())
                .filter(grant.permissions()::contains)
                .map(permission -> new Attribute("permission", permission.text()))));
  }

  static Grant grant(Value value) {
    EntryValue entry = new EntryValue(value);
    Set<Permission> permissions = EnumSet.noneOf(Permission.class);
    entry.texts("permission").forEach(it -> Permission.parse(it).ifPresent(permissions::add));
    return new Grant(entry.id("user"), permissions);
  }

  static Value of(Horizon horizon) {
    return new Value(
        FORMAT,
        List.of(new Attribute("time", HEX.toHexDigits(horizon.time().packed()))),
        Blob.wrap(horizon.keptBytes()));
  }

  static Horizon horizon(Value value) {
    return Horizon.of(new HybridTime(new EntryValue(value).id("time")), value.data().bytes());
  }

  private long id(String name) {
    return texts(name).findFirst().map(HexFormat::fromHexDigitsToLong).orElse(0L);
  }

  private Stream<String> texts(String name) {
    return attributes.stream().filter(each -> each.name().equals(name)).map(Attribute::text);
  }

  private static Value value(Stream<Attribute> attributes) {
    return new Value(FORMAT, attributes.toList(), Blob.EMPTY);
  }

  private static String hex(Blob bytes) {
    return HEX.formatHex(bytes.bytes());
  }

  private static Blob blob(String hex) {
    return Blob.wrap(HEX.parseHex(hex));
  }
}
