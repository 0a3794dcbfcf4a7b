package io.gramme.node;

import com.typesafe.config.Config;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.config.BackupSettings;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.PeerClock;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.transfer.Transfers;
import io.gramme.request.consensus.ChangeKinds;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import io.gramme.service.overview.MemberClient;
import io.gramme.service.ring.NewNodeClient;
import io.gramme.service.status.Admin;
import io.gramme.storage.CarryOver;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FirstStart;
import io.gramme.storage.HintDirectory;
import io.gramme.storage.convert.ConversionRemains;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.ControlJournal;
import io.gramme.storage.journal.PartialJournal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/** One running node without its HTTP server: the data directory, the actors, and their services. */
public final class Node {

  /** The name of every node's actor system; part of the address of its actors. */
  public static final String SYSTEM = "gramme";

  /**
   * The memory for hints. They are written in bursts and read once, so a cache has little effect.
   */
  private static final StorageSettings.Memory MEMORY_FOR_HINTS =
      new StorageSettings.Memory(8 << 20, 4 << 20);

  /** The reason for the end of a node. */
  public enum StopReason {
    /** {@link #stop} was called. */
    STOPPED,
    /** The node must restart at once, for example to join a larger Pekko cluster of its ring. */
    RESTART,
    /** An essential part failed. The log has the reason. */
    FAILED
  }

  /**
   * The connections to other nodes and the clock. The process owns them, so they survive a restart
   * of the actors.
   *
   * @param probe probes peers
   * @param seeds asks seeds to let this node join their ring
   * @param client talks to nodes without a ring
   * @param members reads the reports of other members
   * @param clock of all components of the node
   */
  public record PeerClients(
      PeerProbe probe,
      SeedClient seeds,
      NewNodeClient client,
      MemberClient members,
      SteadyClock clock,
      Protection protection) {

    /** TLS between nodes; empty without a certificate. */
    Optional<NodeTls> tls() {
      return protection.tls();
    }
  }

  private final DataDirectory directory;
  private final DataDirectory hints;
  private final ControlJournal journal;
  private final NodeView view;
  private final ActorSystem<NodeGuardian.Command> system;
  private final NodeGuardian.ServiceRefs actors;
  private final NodeServices services;
  private final AtomicReference<StopReason> reason = new AtomicReference<>(StopReason.STOPPED);

  private Node(
      Config config,
      NodeSettings settings,
      PeerClients peerClients,
      ChangeKinds changeKinds,
      DataDirectory directory,
      DataDirectory hints) {
    this.directory = directory;
    this.hints = hints;
    journal = new ControlJournal(settings.dataDirectory(), directory);
    SteadyClock time = peerClients.clock();
    view =
        new NodeView(
            time, new HybridClock(time, settings.maxDrift().toMillis()), peerClients.tls());
    view.publishExposure(peerClients.protection().exposure());
    peerClients.tls().ifPresent(tls -> tls.begin(directory.nodeId(), new KnownMembers(view)));
    SecureRandom random = new SecureRandom();
    CompletableFuture<NodeGuardian.ServiceRefs> started = new CompletableFuture<>();
    NodeGuardian.Dependencies dependencies =
        new NodeGuardian.Dependencies(
            settings,
            descriptor(settings.member(), directory),
            peerClients,
            changeKinds,
            directory,
            hints,
            journal.isWhole()
                && !new PartialJournal(settings.dataDirectory())
                    .requiresConfirmation(peerClients.tls().isPresent()),
            view,
            new NodeStats(System.nanoTime(), settings.requests().slowAbove()),
            random::nextLong,
            started,
            this::restart,
            () -> reason.set(StopReason.FAILED));
    system =
        ActorSystem.create(
            NodeGuardian.create(dependencies),
            SYSTEM,
            SystemSetup.of(config, settings, directory, peerClients.tls()));
    TransportDeadline.set(system);
    actors = opened(started);
    services = new NodeServices(dependencies, actors, system, BackupSettings.from(config));
  }

  /** Waits until the actors have started. Rethrows an exception of their start. */
  private static NodeGuardian.ServiceRefs opened(CompletableFuture<NodeGuardian.ServiceRefs> refs) {
    try {
      return refs.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) throw cause;
      throw e;
    }
  }

  /**
   * Creates the clock of a process that runs a node.
   *
   * @param peers the clocks of other nodes, from their recent answers
   */
  public static SteadyClock clock(Config config, Supplier<List<PeerClock>> peers) {
    return MachineClock.steady(NodeSettings.from(config), peers);
  }

  /**
   * Opens the data directory and starts the actors. The node accepts requests when {@link
   * Admin#readiness} says so.
   *
   * @param config the whole configuration, from {@link io.gramme.config.Configuration#load}
   * @param peerClients the connections to the HTTP servers of other nodes
   * @throws io.gramme.config.SettingRefusedException if a setting is invalid
   * @throws io.gramme.storage.engine.DirectoryRefusedException if another process uses the data
   *     directory, or it belongs to another node
   */
  public static Node start(Config config, PeerClients peerClients) {
    return start(config, peerClients, ChangeKinds.BUILT_IN);
  }

  /** Starts a node that also runs the changes of other modules. All members need the same kinds. */
  public static Node start(Config config, PeerClients peerClients, ChangeKinds changeKinds) {
    NodeSettings settings = NodeSettings.from(config);
    SecureRandom random = new SecureRandom();
    DataDirectory directory =
        DataDirectory.open(
            settings.dataDirectory(),
            Optional.of(settings.id()).filter(id -> !id.isEmpty()).map(NodeId::new),
            new FirstStart(Instant.now()).count(),
            settings.storage(),
            random::nextLong);
    try {
      return start(config, settings, peerClients, changeKinds, directory);
    } catch (RuntimeException | Error e) {
      directory.close();
      throw e;
    }
  }

  private static Node start(
      Config config,
      NodeSettings settings,
      PeerClients peerClients,
      ChangeKinds changeKinds,
      DataDirectory directory) {
    directory.markIfUnused();
    DataDirectory hints =
        new HintDirectory(settings.dataDirectory().resolve("hints"), directory)
            .open(settings.storage().with(MEMORY_FOR_HINTS), new SecureRandom()::nextLong);
    try {
      new CarryOver(directory).perform(hints, settings.storage().with(MEMORY_FOR_HINTS));
      Node node = new Node(config, settings, peerClients, changeKinds, directory, hints);
      new ConversionRemains(settings.dataDirectory(), directory, hints).onStarted();
      return node;
    } catch (RuntimeException | Error e) {
      hints.close();
      throw e;
    }
  }

  private static NodeDescriptor descriptor(
      NodeSettings.MemberSettings member, DataDirectory directory) {
    return new NodeDescriptor(
        directory.nodeId(),
        member.capacity(),
        member.zone(),
        member.advertised(),
        directory.directoryId(),
        directory.startCount());
  }

  public NodeServices services() {
    return services;
  }

  /** The actor system, in which the HTTP server also runs. */
  public ActorSystem<?> system() {
    return system;
  }

  /**
   * Changes the limits of requests, background work, transfers and backups, and the schedule of
   * backups. All other settings stay until the next start.
   */
  public void apply(NodeSettings settings, BackupSettings backup) {
    NodeSettings.Requests requests = settings.requests();
    actors
        .coordinators()
        .tell(
            new Coordinators.ChangeLimits(requests.inFlightLimit(), requests.bytesInFlightLimit()));
    actors
        .admission()
        .tell(new Admission.ChangeBounds(AdmissionActors.bounds(settings.admission())));
    actors.transfers().tell(new Transfers.ChangeLimit(settings.transfers().concurrentLimit()));
    services.changeBackups(backup);
    services.changeLatencyTarget(settings.admission().latencyTarget());
  }

  /** The process has opened all ports of this node. */
  public void onPortsOpen() {
    view.publishPortsOpen();
  }

  /** Stops the actors. */
  public void stop() {
    system.terminate();
  }

  /** Completes after the actors have stopped and the data directory is closed. */
  public CompletionStage<StopReason> whenEnded() {
    return system
        .getWhenTerminated()
        .thenApply(done -> {
          services.close();
          journal.onClosed();
          hints.close();
          directory.close();
          return reason.get();
        });
  }

  /** Whether the actors stop only to start again. */
  public boolean isRestarting() {
    return reason.get() == StopReason.RESTART;
  }

  /** A node that an operator stops does not start again. */
  private void restart() {
    if (CoordinatedShutdown.get(system).getShutdownReason().isPresent()) return;
    view.publishRestarting();
    reason.set(StopReason.RESTART);
    system.terminate();
  }
}
