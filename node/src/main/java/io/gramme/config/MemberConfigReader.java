package io.gramme.config;

import io.gramme.core.model.Host;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;

/** Reads the settings with which a node joins a ring, and its addresses. */
record MemberConfigReader(ConfigReader reader) {

  /** The address of a node without an HTTP server. */
  private static final String NO_ADDRESS = "127.0.0.1:0";

  /** With these values, the transport looks up the address of the machine. */
  private static final String LOOKED_UP = "<getHost(Address|Name)>";

  NodeSettings.MemberSettings member() {
    int capacity = reader.within("node.capacity", 1, Member.MAX_CAPACITY);
    Member member =
        reader.as(
            "node.zone",
            reader.text("node.zone"),
            zone -> new Member(new NodeId("any"), capacity, zone));
    return new NodeSettings.MemberSettings(
        advertised(),
        reader.endpoints("seeds"),
        member.capacity(),
        reader.isOwn("node.capacity"),
        member.zone());
  }

  /** The advertised address, or else the address at which the HTTP server listens. */
  private String advertised() {
    String path = "http.advertised";
    String advertised = reader.text(path);
    if (!advertised.isEmpty()) return reader.endpoint(path, advertised).value();
    if (!reader.has("http.host")) return NO_ADDRESS;
    Host host = reader.host("http.host");
    if (host.isWildcard() || host.hasZone())
      throw new SettingRefusedException(
          reader.stated("http.host")
              + " is no address for other nodes: set gramme.http.advertised to the host:port at"
              + " which they reach this one");
    return host.inUrl() + ":" + reader.within("http.port", 0, ConfigReader.MAX_PORT);
  }

  /** The host at which other nodes reach the actors. */
  String arteryHost() {
    return findsArteryHost() ? reader.text("artery.host") : reader.host("artery.host").inUrl();
  }

  boolean findsArteryHost() {
    return reader.text("artery.host").matches(LOOKED_UP);
  }
}
