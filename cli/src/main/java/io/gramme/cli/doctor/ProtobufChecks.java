package io.gramme.cli.doctor;

import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.config.PbSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import java.util.Optional;

/** The checks of the port for Protocol Buffers, for {@code gramme doctor}. */
record ProtobufChecks(PbSettings settings) {

  private static final String CHECK = "protocol buffers";
  private static final String OTHER_PORT = "Set gramme.pb.port to a free port, or to 0 for none";
  private static final Diagnosis OFF = Diagnosis.good(CHECK, "off, because gramme.pb.port is 0");

  /** Checks whether a start can open the port. */
  Diagnosis beforeStart() {
    if (!settings.isOpen()) return OFF;
    try {
      settings.address().requireFree();
      return Diagnosis.good(CHECK, address(settings.port()) + " is free");
    } catch (SettingRefusedException e) {
      String effect = settings.isPortRequired() ? "" : ". It would serve only HTTP.";
      return new Diagnosis(CHECK, e.getMessage() + effect, OTHER_PORT + ".");
    }
  }

  /** Checks the port that the running node has opened. */
  Diagnosis ofRunning(NodeSession node) {
    Optional<Integer> port = openedPort(node);
    if (port.isEmpty())
      return Diagnosis.good(CHECK, "not checked, because the node has not named its port");
    if (port.get() != 0) return reachability(port.get());
    if (!settings.isOpen()) return OFF;
    return settings.isPortRequired()
        ? new Diagnosis(CHECK, "not open; the node has started without it", "Restart the node.")
        : new Diagnosis(
            CHECK,
            "not open, because the default " + address(settings.port()) + " was in use",
            OTHER_PORT + ", then restart the node.");
  }

  /** Empty if the node does not respond, or rejects the request. */
  private static Optional<Integer> openedPort(NodeSession node) {
    try {
      return Documents.tryRead(node.brief().get("/internal/self").tree(), NodeSelf.class)
          .flatMap(NodeSelf::pbPort);
    } catch (NodeUnreachableException e) {
      return Optional.empty();
    }
  }

  private Diagnosis reachability(int port) {
    return new PortProbe(settings.host(), port)
        .diagnose(
            CHECK,
            "Open the port in the firewall. If gramme.pb.host has changed, restart the node.");
  }

  private String address(int port) {
    return settings.host().inUrl() + ":" + port;
  }
}
