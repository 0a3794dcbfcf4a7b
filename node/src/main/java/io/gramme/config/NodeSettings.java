package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.core.ring.claim.Claim;
import io.gramme.storage.PortFile;
import io.gramme.storage.engine.StorageSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of one node, from the block {@code gramme} of the configuration.
 *
 * @param id the configured node id; empty for the id in the data directory, or a new one
 * @param member the settings with which the node joins a ring
 * @param dataDirectory the folder for records, hints and ring state
 * @param arteryHost the host at which other nodes reach the actors; an IPv6 address in brackets
 * @param arteryBasePort the first of {@link #PORTS_PER_NODE} ports
 * @param ring the settings for a new ring
 * @param requests the limits and timeouts of requests
 * @param limits the limits of one object
 * @param maxDrift the largest lead of another node's timestamp that this node's clock follows
 * @param jumpTimeout the time after which the node accepts a jump of the machine's clock
 * @param bootstrap the timeouts for finding a cluster
 * @param memory the memory of the process
 * @param storage the settings of the storage engine and its queue
 * @param repair the settings of anti-entropy, reaping, scrubbing and expiry
 * @param hints the settings of hint storage and delivery
 * @param admission the limits of background work
 * @param transfers the settings of partition transfers
 * @param changesRetention the time for which a change log keeps an entry
 * @param faults whether tests can cut the node off and read its replicas
 */
public record NodeSettings(
    String id,
    MemberSettings member,
    Path dataDirectory,
    String arteryHost,
    int arteryBasePort,
    NewRingSettings ring,
    Requests requests,
    Limits limits,
    Duration maxDrift,
    Duration jumpTimeout,
    BootstrapTimeouts bootstrap,
    MemoryBudget memory,
    StorageSettings storage,
    Repair repair,
    HintSettings hints,
    Admission admission,
    TransferSettings transfers,
    Duration changesRetention,
    boolean faults) {

  /** The number of ports that a node uses in turn, one per start. */
  public static final int PORTS_PER_NODE = PortFile.PORTS;

  private static final int MAX_SLICES = 1_000_000;
  private static final long MAX_SLICE_BYTES = 1 << 20;
  private static final HeapFraction VALUES_FRACTION = new HeapFraction(8);

  /**
   * The settings with which a node joins a ring.
   *
   * @param advertised host and port at which other nodes reach the HTTP server; port 0 without one
   * @param seeds the nodes that it asks for a ring, and for new addresses of members
   * @param capacity the share of the data, in percent of a normal node
   * @param hasOwnCapacity whether the operator has set the capacity
   * @param zone the rack or room; may be empty
   */
  public record MemberSettings(
      String advertised, List<Endpoint> seeds, int capacity, boolean hasOwnCapacity, String zone) {

    public MemberSettings {
      seeds = List.copyOf(seeds);
    }

    /** The advertised address without its port. */
    public Host advertisedHost() {
      return new Host(advertised.substring(0, advertised.lastIndexOf(':')));
    }
  }

  /**
   * The settings of partition transfers.
   *
   * @param concurrentLimit the number of partitions that the node fetches at once, at least 1
   * @param fenceDelay the time between the end of a transfer and the fence at the old replicas;
   *     longer than a ring change takes to reach all coordinators
   * @param sliceBytes the maximum size of one reply, 1 to 1 MiB; a single object may be larger
   * @param timeout the time after which a request to another node has failed
   * @param backoff the delay before the first retry of a failed transfer
   * @param checkEvery the interval of the search for records that the node no longer replicates
   */
  public record TransferSettings(
      int concurrentLimit,
      Duration fenceDelay,
      long sliceBytes,
      Duration timeout,
      Duration backoff,
      Duration checkEvery) {}

  /**
   * The settings for a ring that is created through this node.
   *
   * @param partitions Q, a power of two
   * @param replicas N
   */
  public record NewRingSettings(int partitions, int replicas) {}

  /**
   * The limits and timeouts of requests.
   *
   * @param inFlightLimit the number of concurrent client requests, at least 1
   * @param bytesInFlightLimit the bytes of large values in these requests, at least 1
   * @param bytesToPeersLimit the unacknowledged bytes of large values to all peers, at least 1
   * @param timeout the minimum time after which a coordinator asks the next node
   * @param digestAboveBytes the value size above which a read requests digests from all replicas
   *     but one, at least 1
   * @param readRepairTimeout the time after the response in which a read repairs late replicas
   * @param clockTolerance the largest difference between the clocks of two nodes
   * @param slowAbove the duration above which a request appears among the slow ones
   */
  public record Requests(
      int inFlightLimit,
      long bytesInFlightLimit,
      long bytesToPeersLimit,
      Duration timeout,
      long digestAboveBytes,
      Duration readRepairTimeout,
      Duration clockTolerance,
      Duration slowAbove) {}

  /**
   * The settings of the background work that keeps replicas equal.
   *
   * @param antiEntropy comparison of replicas
   * @param tombstones reaping
   * @param scrub verification of stored records
   * @param expiry replacement of expired values by tombstones
   */
  public record Repair(
      AntiEntropySettings antiEntropy,
      TombstoneSettings tombstones,
      ScrubSettings scrub,
      ExpirySettings expiry) {}

  /** The interval, limits and timeout of anti-entropy sessions. */
  public record AntiEntropySettings(
      Duration every, int sessionsLimit, int windowKeys, long windowBytes, Duration timeout) {}

  /**
   * The settings of reaping.
   *
   * @param grace the minimum age of a tombstone
   * @param reapDelay the time between the confirmation by all replicas and the reaping
   * @param scanEvery the interval at which the owner of a partition scans for old tombstones
   * @param sliceLimit the number of tombstones in one slice of background work
   * @param roundsLimit the number of partitions that the node reaps at once
   */
  public record TombstoneSettings(
      Duration grace, Duration reapDelay, Duration scanEvery, int sliceLimit, int roundsLimit) {}

  /** The interval of scrubbing, and the number of records in one slice of background work. */
  public record ScrubSettings(Duration every, int sliceEntries) {}

  /**
   * The settings of expiry.
   *
   * @param scanEvery the time for one scan of all partitions
   * @param margin the time between the expiry of a value and its replacement by a tombstone
   * @param sliceLimit the number of keys in one slice of background work
   */
  public record ExpirySettings(Duration scanEvery, Duration margin, int sliceLimit) {}

  /**
   * The limits of one object: siblings, bytes of all siblings, and version vector entries; bytes
   * and pending removes of a convergent data type.
   */
  public record Limits(
      int siblings, long objectBytes, int vectorEntries, long stateBytes, int pendingRemoves) {}

  /** The probe interval and the timeouts with which a node finds or forms a cluster. */
  public record BootstrapTimeouts(
      Duration probeEvery, Duration majorityTimeout, Duration joinTimeout) {}

  /**
   * The settings of hint storage and delivery.
   *
   * @param bytesLimit the bytes of all hints on the node, at least 1
   * @param maxAge the age after which a hint may go to another replica than its target
   * @param scanEvery the interval at which the node scans for deliverable hints
   * @param window the number of unconfirmed hints to one node, at least 1
   * @param windowBytes their bytes, at least 1; a single hint may be larger
   * @param timeout the time in which a replica must confirm a hint
   */
  public record HintSettings(
      long bytesLimit,
      Duration maxAge,
      Duration scanEvery,
      int window,
      long windowBytes,
      Duration timeout) {}

  /**
   * The limits of background work.
   *
   * @param latencyTarget the p99 latency of client requests above which the rate falls
   * @param maxWriteQueueDelay the age of the oldest queued write above which the rate falls
   * @param minSlicesPerSecond the lowest rate, at least 1
   * @param maxSlicesPerSecond the highest rate
   * @param queueLimit the number of tasks of each kind that wait for a slice
   */
  public record Admission(
      Duration latencyTarget,
      Duration maxWriteQueueDelay,
      int minSlicesPerSecond,
      int maxSlicesPerSecond,
      int queueLimit) {}

  /**
   * Reads and checks the settings.
   *
   * @throws SettingRefusedException for the first invalid setting
   */
  public static NodeSettings from(Config config) {
    ConfigReader reader = new ConfigReader(config, "gramme");
    NodeSettings settings = from(reader);
    new PortBlock(reader).check();
    return settings;
  }

  private static NodeSettings from(ConfigReader reader) {
    MemoryBudget memory = MemoryBudget.from(reader.config());
    return new NodeSettings(
        nodeId(reader),
        new MemberConfigReader(reader).member(),
        reader.path("data-dir"),
        new MemberConfigReader(reader).arteryHost(),
        reader.within("artery.base-port", 1, ConfigReader.MAX_PORT - PORTS_PER_NODE),
        newRing(reader),
        requests(reader),
        new Limits(
            reader.positive("limits.siblings"),
            reader.positiveBytes("limits.object-bytes"),
            reader.positive("limits.vector-entries"),
            reader.positiveBytes("limits.state-bytes"),
            reader.positive("limits.pending-removes")),
        reader.durationOrNone("clock.max-drift"),
        reader.positiveDuration("clock.jump-timeout"),
        new BootstrapTimeouts(
            reader.delay("bootstrap.probe-every"),
            reader.delay("bootstrap.majority-timeout"),
            reader.delay("bootstrap.join-timeout")),
        memory,
        new StorageConfigReader(reader).settings(memory.plan().engine()),
        repair(reader),
        hints(reader),
        admission(reader),
        transfers(reader),
        reader.positiveDuration("changes.retention"),
        reader.flag("dev.faults"));
  }

  private static Requests requests(ConfigReader reader) {
    return new Requests(
        reader.positive("requests.in-flight-limit"),
        reader.bytesOrFraction("requests.bytes-in-flight-limit", VALUES_FRACTION, 1),
        reader.bytesOrFraction("requests.bytes-to-peers-limit", VALUES_FRACTION, 1),
        reader.delay("requests.replica-timeout"),
        reader.positiveBytes("requests.digest-above-bytes"),
        reader.delay("requests.read-repair-timeout"),
        reader.durationOrNone("requests.clock-tolerance"),
        reader.positiveDuration("requests.slow-above"));
  }

  private static Repair repair(ConfigReader reader) {
    return new Repair(
        new AntiEntropySettings(
            reader.positiveDuration("anti-entropy.every"),
            reader.positive("anti-entropy.sessions-limit"),
            reader.positive("anti-entropy.window-keys"),
            reader.positiveBytes("anti-entropy.window-bytes"),
            reader.delay("anti-entropy.timeout")),
        new TombstoneSettings(
            reader.positiveDuration("tombstones.grace"),
            reader.positiveDuration("tombstones.reap-delay"),
            reader.positiveDuration("tombstones.scan-every"),
            reader.positive("tombstones.slice-limit"),
            reader.positive("tombstones.rounds-limit")),
        new ScrubSettings(
            reader.positiveDuration("scrub.every"), reader.positive("scrub.slice-entries")),
        new ExpirySettings(
            reader.positiveDuration("expiry.scan-every"),
            reader.positiveDuration("expiry.margin"),
            reader.positive("expiry.slice-limit")));
  }

  private static NewRingSettings newRing(ConfigReader reader) {
    int partitions = reader.within("ring.partitions", 1, Partitions.MAX_COUNT);
    if (Integer.bitCount(partitions) != 1)
      throw reader.refused("ring.partitions", "a power of two, for example 64 or 1024");
    return new NewRingSettings(partitions, reader.within("ring.replicas", 1, Claim.MAX_REPLICAS));
  }

  private static HintSettings hints(ConfigReader reader) {
    return new HintSettings(
        reader.positiveBytes("hints.bytes-limit"),
        reader.positiveDuration("hints.max-age"),
        reader.positiveDuration("hints.scan-every"),
        reader.positive("hints.window"),
        reader.positiveBytes("hints.window-bytes"),
        reader.delay("hints.timeout"));
  }

  private static Admission admission(ConfigReader reader) {
    int minRate = reader.within("admission.min-slices-per-second", 1, MAX_SLICES);
    int maxRate = reader.within("admission.max-slices-per-second", 1, MAX_SLICES);
    reader.requireOrder(
        "admission.min-slices-per-second", minRate, "admission.max-slices-per-second", maxRate);
    return new Admission(
        reader.positiveDuration("admission.latency-target"),
        reader.positiveDuration("admission.max-write-queue-delay"),
        minRate,
        maxRate,
        reader.positive("admission.queue-limit"));
  }

  private static TransferSettings transfers(ConfigReader reader) {
    return new TransferSettings(
        reader.positive("transfers.concurrent-limit"),
        reader.positiveDuration("transfers.fence-delay"),
        reader.bytes("transfers.slice-bytes", 1, MAX_SLICE_BYTES),
        reader.delay("transfers.timeout"),
        reader.delay("transfers.backoff"),
        reader.positiveDuration("anti-entropy.every"));
  }

  private static String nodeId(ConfigReader reader) {
    String id = reader.text("node.id");
    return id.isEmpty() ? id : reader.as("node.id", id, NodeId::new).value();
  }

  /**
   * The host of the actors. Pekko replaces a name such as {@code <getHostAddress>} by the address
   * of the machine.
   */
  public Host transportHost() {
    try {
      return new Host(
          arteryHost.startsWith("<") ? InetAddress.getLocalHost().getHostAddress() : arteryHost);
    } catch (UnknownHostException e) {
      throw new SettingRefusedException(
          "gramme.artery.host: this machine does not find its own address: " + e.getMessage());
    }
  }
}
