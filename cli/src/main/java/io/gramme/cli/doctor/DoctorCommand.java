package io.gramme.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Formatter;
import io.gramme.cli.session.LocalSettings;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.ConfigReader;
import io.gramme.config.Configuration;
import io.gramme.config.ListeningAddress;
import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.config.SettingsCheck;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;

/**
 * The command {@code doctor}: checks this machine, the settings of its node, and the connections to
 * other members. {@code scripts/gramme} runs it with the options of the node.
 */
public final class DoctorCommand {

  /** The process id of the running node; absent before a start. */
  private static final String PID = LocalSettings.OWN + "pid";

  private static final String SETTINGS = "settings";
  private static final String CERTIFICATE = "certificate";
  private static final String PORTS = "ports";

  private DoctorCommand() {}

  public static Action action() {
    return Action.of(
        "doctor",
        "Checks this machine and the settings of its node, and names the repair of each problem.",
        "doctor",
        List.of(),
        (session, parsed) -> NodeResponse.of(diagnose(session)),
        new DiagnosisFormatter());
  }

  private static ObjectNode diagnose(NodeSession session) {
    Optional<String> pid = Optional.ofNullable(System.getProperty(PID));
    Machine machine = new Machine(Path.of("/"), pid.orElse("self"));
    MachineChecks checks = new MachineChecks(machine, Runtime.getRuntime().maxMemory());
    List<Diagnosis> all = new ArrayList<>();
    Optional<NodeSettings> settings = Optional.empty();
    List<ListeningAddress> free = List.of();
    try {
      Config config = LocalSettings.load();
      settings = Optional.of(NodeSettings.from(config));
      ConfigReader reader = new ConfigReader(config, "gramme");
      for (SettingsCheck each : ServiceLoader.load(SettingsCheck.class)) each.check(config);
      all.add(settings(settings.get()));
      for (String warning : Configuration.pathWarnings(config))
        all.add(new Diagnosis(SETTINGS, warning, "Correct this path."));
      Path data = settings.get().dataDirectory();
      Optional<NodeId> id =
          Optional.of(settings.get().id()).filter(it -> !it.isEmpty()).map(NodeId::new);
      DirectoryCheck directory = new DirectoryCheck(data, id, pid.isPresent());
      all.add(directory.diagnose());
      Host advertised = settings.get().member().advertisedHost();
      CertificatePaths.from(reader)
          .ifPresent(paths -> all.add(certificate(paths, advertised, directory::mayHaveId)));
      if (pid.isPresent()) {
        all.add(Diagnosis.good(PORTS, "The node runs as process " + pid.get()));
      } else {
        List<ListeningAddress> addresses = addresses(settings.get(), reader);
        Diagnosis ports = ports(addresses, operatorAddress(reader));
        all.add(ports);
        if (ports.isGood()) free = addresses;
      }
      ProtobufChecks protobuf = new ProtobufChecks(PbSettings.from(config));
      all.add(pid.isPresent() ? protobuf.ofRunning(session) : protobuf.beforeStart());
      all.add(new ProtectionCheck(reader).diagnose());
      all.add(new RedisCheck(RedisSettings.from(config)).diagnose(pid.isPresent()));
      all.add(checks.disk(data));
      all.add(new EngineCheck(data, settings.get().storage().engine()).diagnose());
    } catch (SettingRefusedException e) {
      all.add(new Diagnosis(SETTINGS, e.getMessage(), "Correct this setting."));
    } catch (IOException e) {
      all.add(new Diagnosis(SETTINGS, e.toString(), "Check the temporary directory."));
    }
    all.addAll(checks.limits());
    all.addAll(checks.memory(settings));
    all.add(checks.hugePages());
    all.add(checks.timeService());
    List<String> seeds =
        settings.map(it -> it.member().seeds()).orElse(List.of()).stream()
            .map(Endpoint::value)
            .toList();
    all.addAll(
        new MemberChecks(session, System::currentTimeMillis).all(seeds, pid.isPresent(), free));
    return tree(all);
  }

  /** Other hosts cannot reach a loopback address. */
  static Diagnosis settings(NodeSettings settings) {
    String host = settings.member().advertised();
    boolean isLocal = isLoopback(host);
    boolean hasRemoteSeed =
        settings.member().seeds().stream().anyMatch(seed -> !isLoopback(seed.value()));
    return Diagnosis.of(
        SETTINGS,
        "valid; other nodes use the address " + host,
        isLocal && hasRemoteSeed,
        "The seeds are on other hosts, which cannot reach this address. Set gramme.http.host and"
            + " gramme.artery.host to the address of this machine.");
  }

  /** Checks the files of {@code gramme.tls.dir} as a start does. */
  static Diagnosis certificate(CertificatePaths paths, Host advertised, Predicate<String> isOwnId) {
    Path folder = paths.folder();
    String repair = "Correct the files in " + folder + ".";
    // Only the user of the node can read its key.
    Path key = paths.key();
    if (!Files.notExists(key) && !Files.isReadable(key))
      return Diagnosis.good(CERTIFICATE, "not checked, because this user cannot read " + key);
    try {
      return Certificates.faultIn(paths, advertised, isOwnId)
          .map(fault -> new Diagnosis(CERTIFICATE, fault, repair))
          .orElse(Diagnosis.good(CERTIFICATE, "the files in " + folder + " are valid"));
    } catch (SettingRefusedException e) {
      return new Diagnosis(CERTIFICATE, e.getMessage(), repair);
    }
  }

  private static boolean isLoopback(String address) {
    return address.matches("(127\\..*|localhost|\\[::1]):\\d+");
  }

  /** The HTTP address of the node, and the 16 addresses between nodes. */
  static List<ListeningAddress> addresses(NodeSettings settings, ConfigReader reader) {
    int http = reader.within("http.port", 0, ConfigReader.MAX_PORT);
    Host host = settings.transportHost();
    List<ListeningAddress> addresses = new ArrayList<>();
    addresses.add(new ListeningAddress(reader.host("http.host"), http, "gramme.http.port"));
    for (int i = 0; i < NodeSettings.PORTS_PER_NODE; i++)
      addresses.add(
          new ListeningAddress(host, settings.arteryBasePort() + i, "gramme.artery.base-port"));
    return addresses;
  }

  /** The address for operators; empty if they use that of clients. */
  static Optional<ListeningAddress> operatorAddress(ConfigReader reader) {
    int port = reader.within("operators.port", 0, ConfigReader.MAX_PORT);
    Host host =
        reader.host(reader.text("operators.host").isEmpty() ? "http.host" : "operators.host");
    return Optional.of(new ListeningAddress(host, port, "gramme.operators.port"))
        .filter(any -> port > 0);
  }

  /** Checks whether another process uses a port of the node. */
  static Diagnosis ports(List<ListeningAddress> addresses, Optional<ListeningAddress> ofOperators) {
    try {
      ofOperators.ifPresent(ListeningAddress::requireFree);
      addresses.forEach(ListeningAddress::requireFree);
      return Diagnosis.good(
          PORTS,
          addresses.get(0).port()
              + " and "
              + addresses.get(1).port()
              + " to "
              + addresses.get(addresses.size() - 1).port()
              + " are free");
    } catch (SettingRefusedException e) {
      return new Diagnosis(
          PORTS, e.getMessage(), "Stop the process that uses this port, or set another port.");
    }
  }

  static ObjectNode tree(List<Diagnosis> all) {
    ObjectNode tree = NodeSession.document();
    ArrayNode checks = tree.putArray("checks");
    all.forEach(each -> checks.add(each.tree()));
    return tree;
  }

  /** Prints one line per check. */
  private record DiagnosisFormatter() implements Formatter {

    @Override
    public List<String> lines(JsonNode tree) {
      List<String> lines = new ArrayList<>();
      for (JsonNode each : tree.path("checks")) {
        String line = each.path("check").asText() + ": " + each.path("text").asText();
        boolean isGood = each.path("ok").asBoolean();
        lines.add(isGood ? "ok       " + line : "PROBLEM  " + line + " - " + repair(each));
      }
      return lines;
    }

    private static String repair(JsonNode diagnosis) {
      return diagnosis.path("repair").asText();
    }

    @Override
    public Exit exit(JsonNode tree) {
      for (JsonNode each : tree.path("checks"))
        if (!each.path("ok").asBoolean()) return Exit.REFUSED;
      return Exit.DONE;
    }
  }
}
