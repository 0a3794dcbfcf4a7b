package io.gramme.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.BackupSettings;
import io.gramme.config.ConfigReader;
import io.gramme.config.Configuration;
import io.gramme.config.HeapFraction;
import io.gramme.config.ListeningAddress;
import io.gramme.config.MemoryPlan;
import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.BuildVersion;
import io.gramme.http.HttpPorts;
import io.gramme.http.HttpSettings;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.probe.RingHttpClient;
import io.gramme.http.probe.RingProbe;
import io.gramme.node.Node;
import io.gramme.node.Protection;
import io.gramme.pb.PbPort;
import io.gramme.redis.RedisPort;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.StorageFailedException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.ConfigurationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one node until it stops. The exit code is 0 after a clean stop. It is 1 if the start or the
 * node failed; the log has the reason.
 */
public final class NodeProgram {

  private static final Logger LOG = LoggerFactory.getLogger(NodeProgram.class);

  /**
   * The maximum duration of a shutdown: requests in flight, leaving the Pekko cluster, and the last
   * writes.
   */
  private static final long STOP_SECONDS = 60;

  /** The size of the log lines that are buffered while their reader is blocked. */
  private static final int OUTPUT_BYTES = 1 << 20;

  /**
   * The time to write the last log lines. With a blocked reader, the process ends up to twice as
   * much later.
   */
  private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

  private NodeProgram() {}

  public static void main(String[] arguments) {
    // A blocked reader of the log must not block requests.
    NonBlockingOutput out = output("standard output", FileDescriptor.out);
    NonBlockingOutput err = output("standard error", FileDescriptor.err);
    System.setOut(out.printer());
    System.setErr(err.printer());
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> awaitEnd(ended, List.of(out, err)), "gramme-stop"));
    int exitCode = 1;
    try {
      LogSettings.withdrawDefaults();
      Config config = Configuration.loadChecked();
      LogSettings.apply(config);
      LOG.info("Gramme {} on Java {}", BuildVersion.OURS, Runtime.version());
      boolean isStopped = run(config) == Node.StopReason.STOPPED;
      if (isStopped) LOG.info("This node has stopped.");
      exitCode = isStopped && !RunDirectory.ofThisProcess().hasError() ? 0 : 1;
    } catch (SettingRefusedException e) {
      reportFailure(e.getMessage());
    } catch (ConfigException | ConfigurationException e) {
      reportFailure("Invalid configuration: " + e.getMessage());
    } catch (DirectoryRefusedException | StorageFailedException e) {
      reportFailure("The data directory cannot be used: " + e.getMessage());
    } catch (CompletionException e) {
      reportFailure("The HTTP server cannot listen: " + e.getCause().getMessage());
    } catch (Exception e) {
      // Pekko is written in Scala, which does not declare checked exceptions.
      LOG.error("The node could not start", e);
      RunDirectory.ofThisProcess().writeError("The node could not start: " + e);
    } finally {
      ended.complete(exitCode);
    }
    System.exit(exitCode);
  }

  private static NonBlockingOutput output(String name, FileDescriptor target) {
    return new NonBlockingOutput(
        name,
        new FileOutputStream(target),
        OUTPUT_BYTES,
        lines -> LOG.warn("{} log lines dropped: the reader of the {} was blocked", lines, name));
  }

  /** Logs why the node does not start, and returns it to the script that started this process. */
  private static void reportFailure(String reason) {
    String line = reason.replaceAll("\\s+", " ");
    LOG.error("{}", line);
    RunDirectory.ofThisProcess().writeError(line);
  }

  /** Runs the node. It starts again each time the node requests it. */
  private static Node.StopReason run(Config config) throws IOException {
    HttpSettings http = HttpSettings.from(config);
    NodeSettings settings = NodeSettings.from(config);
    MemoryPlan memory = settings.memory().plan();
    memory.requireStatedLimit();
    new StartSettings().check(config);
    ListeningAddress.requireTransport(config, 0);
    PbPort pb = FrontEnd.pbPort(config);
    RedisPort redis = new RedisPort(RedisSettings.from(config));
    FrontEnd.requireFreePorts(http, pb.settings(), redis.settings());
    Protection protection = Protection.open(config);
    Optional<Certificates> certificates = protection.certificates();
    LOG.info("Memory: {}", memory.summary());
    memory.warning().ifPresent(LOG::warn);
    HeapFraction.warnings(config).forEach(LOG::warn);
    describe(config, settings, http, certificates);
    RunDirectory.ofThisProcess().writeAddress(http.host(), http.port());
    try (HttpPeerProbe probe =
        new HttpPeerProbe(PROBE_TIMEOUT, httpOverrides(config), protection.tls())) {
      RingHttpClient client = new RingHttpClient(probe);
      PeerClocks clocks = new PeerClocks();
      SteadyClock clock = Node.clock(config, clocks::latest);
      ReloadedSettings reload = new ReloadedSettings(config, Configuration::loadChecked);
      FrontEnd frontEnd =
          new FrontEnd(reload, clocks, probe, certificates, new HttpPorts(), pb, redis);
      Node.StopReason reason = Node.StopReason.RESTART;
      while (reason == Node.StopReason.RESTART) {
        Node node =
            Node.start(
                reload.current(),
                new Node.PeerClients(
                    new RingProbe(probe, clocks), client, client, client, clock, protection),
                FrontEnd.CHANGE_KINDS);
        LogSettings.name(node.services().admin().self().id());
        frontEnd.open(node);
        reason = node.whenEnded().toCompletableFuture().join();
      }
      return reason;
    }
  }

  /** Describes the node for the scripts, with the warnings that they show after the start. */
  private static void describe(
      Config config,
      NodeSettings settings,
      HttpSettings http,
      Optional<Certificates> certificates) {
    RunDirectory folder = RunDirectory.ofThisProcess();
    folder.writeFolders(settings.dataDirectory(), certificates.map(Certificates::paths));
    RedisSettings redis = RedisSettings.from(config);
    if (redis.isOpen()) folder.writeRedisPort(redis.port());
    certificates
        .flatMap(Certificates::signer)
        .filter(it -> !it.isSupplied())
        .ifPresent(it -> folder.writeUsesTokens(it.isNew()));
    List<String> warnings = new ArrayList<>(Configuration.pathWarnings(config));
    http.reapingWarning(settings.repair().tombstones().reapDelay()).ifPresent(warnings::add);
    BackupSettings.from(config).warning().ifPresent(warnings::add);
    warnings.forEach(LOG::warn);
    // The certificates have logged it.
    certificates.flatMap(Certificates::fault).ifPresent(warnings::add);
    // The port logs it when it tries to listen.
    FrontEnd.defaultPortWarning(PbSettings.from(config)).ifPresent(warnings::add);
    folder.writeWarnings(warnings);
  }

  /** The addresses that replace those of other nodes in tests. */
  private static Map<String, String> httpOverrides(Config config) {
    ConfigReader dev = new ConfigReader(config, "gramme.dev");
    Map<String, String> overrides = new HashMap<>();
    if (dev.flag("faults"))
      config
          .getObject("gramme.dev.http-overrides")
          .unwrapped()
          .forEach((advertised, actual) ->
              overrides.put(
                  dev.endpoint("http-overrides", advertised).value(),
                  dev.endpoint("http-overrides", String.valueOf(actual)).value()));
    return overrides;
  }

  /**
   * Delays the end of the process until the data directory is closed, and sets the exit code. After
   * a signal, the JVM would otherwise report the signal, and a clean stop would look like a
   * failure.
   */
  private static void awaitEnd(CompletableFuture<Integer> ended, List<NonBlockingOutput> outputs) {
    if (!ended.isDone()) LOG.info("This process has received a signal to stop.");
    try {
      int exitCode = ended.get(STOP_SECONDS, TimeUnit.SECONDS);
      for (NonBlockingOutput each : outputs) each.drain(OUTPUT_TIMEOUT);
      Runtime.getRuntime().halt(exitCode);
    } catch (TimeoutException e) {
      LOG.warn("The node did not stop within {} s; ending the process anyway", STOP_SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the exit code cannot fail", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
