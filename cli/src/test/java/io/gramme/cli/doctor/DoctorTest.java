package io.gramme.cli.doctor;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.cli.RecordedNodes;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.config.ConfigReader;
import io.gramme.config.ListeningAddress;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each check finds its problem. */
class DoctorTest {

  private static final long GIGABYTE = 1L << 30;
  private static final Pattern CONNECT_BACK =
      Pattern.compile("/admin/connect-back[?]ports=(\\d+).*&token=(.*)");

  @TempDir private Path root;

  private MachineChecks checks(long heapBytes) {
    return new MachineChecks(new Machine(root, "self"), heapBytes);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private static NodeSettings settings(String text) {
    return NodeSettings.from(config(text));
  }

  private static Config config(String text) {
    return ConfigFactory.parseString("gramme { " + text + " }")
        .withFallback(ConfigFactory.parseString("gramme.http { host = 127.0.0.1, port = 0 }"))
        .withFallback(ConfigFactory.parseResources("gramme-node.conf"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  @Test
  void namesInvalidFileOfCertificate() throws IOException {
    write("ca.pem", "");
    Diagnosis diagnosis =
        DoctorCommand.certificate(CertificatePaths.in(root), new Host("h1"), any -> true);
    assertThat(diagnosis.isGood()).isFalse();
    assertThat(diagnosis.text()).startsWith(root + "/ca.pem has no certificate");
  }

  @Test
  void findsLowLimitsOfFilesAndThreads() throws IOException {
    write(
        "proc/self/limits",
        "Limit Soft Limit Hard Limit Units\n"
            + "Max processes             1000                 unlimited            processes\n"
            + "Max open files            256                  1048576              files\n");
    assertThat(checks(0).limits())
        .extracting(Diagnosis::text, Diagnosis::isGood)
        .containsExactly(tuple("limit 256", false), tuple("limit 1000", false));
    write("proc/self/limits", "Max open files  unlimited  unlimited  files\n");
    assertThat(checks(0).limits()).allMatch(Diagnosis::isGood);
  }

  @Test
  void findsFullRemoteTemporaryAndReadOnlyDisks() throws IOException {
    MachineChecks checks = checks(0);
    assertThat(checks.disk(root, disk(500, "ext4", true)).isGood()).isTrue();
    assertThat(checks.disk(root, disk(50, "ext4", true)).repair()).contains("Free disk space");
    assertThat(checks.disk(root, disk(500, "nfs4", true)).text()).contains("remote");
    assertThat(checks.disk(root, disk(500, "tmpfs", true)).text()).contains("in memory");
    assertThat(checks.disk(root, disk(500, "ext4", false)).text()).contains("cannot write");
    Files.writeString(root.resolve("file"), "");
    assertThat(checks.disk(root.resolve("file/data")).text()).contains("cannot write");
  }

  private static MachineChecks.Disk disk(long freeGigabytes, String type, boolean isWritable) {
    return new MachineChecks.Disk(freeGigabytes * GIGABYTE, 1_000 * GIGABYTE, type, isWritable);
  }

  @Test
  void findsHeapThatLeavesNoMemory() {
    assertThat(memory(GIGABYTE, "launcher.memory = 8 GiB").isGood()).isTrue();
    assertThat(memory(5 * GIGABYTE, "launcher.memory = 8 GiB").repair()).contains("page cache");
    assertThat(memory(GIGABYTE, "launcher.memory = 1 GiB").repair()).contains("container", "-Xmx");
    assertThat(memory(GIGABYTE, "launcher.memory = 8 GiB, memory = 1 GiB").repair())
        .contains("gramme.memory", "-Xmx");
  }

  private Diagnosis memory(long heapBytes, String settings) {
    return checks(heapBytes).memory(Optional.of(settings(settings))).get(0);
  }

  @Test
  void findsSwapInUse() throws IOException {
    write("proc/meminfo", "SwapTotal: 2048 kB\nSwapFree: 2048 kB\n");
    assertThat(checks(0).memory(Optional.empty())).singleElement().matches(Diagnosis::isGood);
    write("proc/meminfo", "SwapTotal: 2048 kB\nSwapFree: 1024 kB\n");
    assertThat(checks(0).memory(Optional.empty()).get(0).repair()).contains("swapoff");
  }

  @Test
  void findsDisabledHugePagesAndMissingTimeService() throws IOException {
    write("sys/kernel/mm/transparent_hugepage/enabled", "always madvise [never]\n");
    write("proc/17/comm", "bash\n");
    assertThat(checks(0).hugePages().repair()).contains("madvise");
    assertThat(checks(0).timeService().repair()).contains("chrony");
    write("sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never\n");
    write("proc/18/comm", "chronyd\n");
    assertThat(checks(0).hugePages().isGood()).isTrue();
    assertThat(checks(0).timeService().isGood()).isTrue();
  }

  @Test
  void findsPortInUseAndUnreachableAddress() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String text = "http.port = " + other.getLocalPort();
      ConfigReader reader = new ConfigReader(config(text), "gramme");
      assertThat(
              DoctorCommand.ports(DoctorCommand.addresses(settings(text), reader), Optional.empty())
                  .text())
          .contains("cannot listen at 127.0.0.1:" + other.getLocalPort());
    }
    assertThat(DoctorCommand.settings(settings("seeds = [\"10.0.0.7:8098\"]")).repair())
        .contains("gramme.http.host");
    assertThat(DoctorCommand.settings(settings("seeds = [\"127.0.0.1:1\"]")).isGood()).isTrue();
  }

  @Test
  void findsSilentMemberWrongClockAndFirewall() {
    RecordedNodes nodes = new RecordedNodes();
    nodes.respond("GET h2:1/internal/self", 200, "{\"clock_millis\":9000}");
    nodes.respond("GET h3:1/internal/self", 200, "{\"clock_millis\":1000}");
    String members =
        "[{'id':'n1','http':'n1:1','self':%s,'reachable':%s},{'id':'n3','http':'h3:1'}]";
    nodes.respond("GET h1:1/admin/members", 200, json(members.formatted(true, true)));
    nodes.respond("GET h3:1/admin/members", 200, json(members.formatted(false, false)));
    MemberChecks checks = new MemberChecks(new NodeSession(nodes, "h1:1"), () -> 1_000);
    assertThat(checks.all(List.of("h2:1", "h4:1"), true, List.of()))
        .filteredOn(each -> !each.isGood())
        .extracting(Diagnosis::text)
        .containsExactly(
            "differs by 8000 ms from h2:1",
            "h4:1 does not respond",
            "h3:1 does not reach this node");
  }

  @Test
  void findsPortThatMemberDoesNotReach() {
    MemberChecks checks = new MemberChecks(new NodeSession(new Member(), "h1:1"), () -> 1_000);
    List<ListeningAddress> one = List.of(free());
    assertThat(checks.all(List.of("h2:1"), false, one))
        .extracting(Diagnosis::text)
        .contains("h2:1 reaches them at 127.0.0.1");
    assertThat(checks.all(List.of("h2:1"), false, List.of(free(), free())))
        .filteredOn(each -> !each.isGood())
        .extracting(Diagnosis::text)
        .singleElement(as(STRING))
        .startsWith("h2:1 does not reach 127.0.0.1 at ");
  }

  private static ListeningAddress free() {
    return new ListeningAddress(new Host("127.0.0.1"), 0, "gramme.http.port");
  }

  /** A member that a firewall separates from all ports except the first. */
  private static final class Member implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public NodeResponse send(String node, String method, String path, JsonNode body) {
      Matcher query = CONNECT_BACK.matcher(path);
      if (!query.matches()) return NodeResponse.of(NodeSession.document());
      ObjectNode tree = NodeSession.document().put("address", "127.0.0.1");
      int port = Integer.parseInt(query.group(1));
      if (token(port).equals(query.group(2))) tree.putArray("reached").add(port);
      return NodeResponse.of(tree);
    }

    private static String token(int port) {
      try (Socket socket = new Socket("127.0.0.1", port)) {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request) {
      throw new UnsupportedOperationException();
    }
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
