package io.gramme.service;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.liveness.RunningClock;
import io.gramme.cluster.ringstate.MemberSupport;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.config.Exposure;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Feature;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.RestoreMark;
import io.gramme.repair.antientropy.AntiEntropyView;
import io.gramme.replica.hints.HintsView;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The current state of the node for code outside of actors. Each part is published by the actor
 * that owns it. All threads can read it.
 */
public final class NodeView {

  private final SteadyClock time;
  private final HybridClock clock;
  private final Optional<NodeTls> tls;
  private final NodeReports reports = new NodeReports();
  private final Watched<Key> watchedKeys = new Watched<>();
  private final Watched<Bucket> watchedFeeds = new Watched<>();
  private final Lateness lateness =
      new Lateness(System::nanoTime, RunningClock.OF_PROCESS::stalledNanos);
  private volatile Ring ring;
  private volatile RingState state;
  private volatile MembershipStatus membershipStatus = MembershipStatus.UNKNOWN;
  private volatile boolean isComparingDisk;
  private volatile SortedMap<NodeId, ProbeAnswer> probeAnswers = Collections.emptySortedMap();
  private volatile BucketCatalog catalog;
  private final Set<String> behind = ConcurrentHashMap.newKeySet();
  private volatile AccessCatalog access = AccessCatalog.EMPTY;
  private volatile boolean isAccessKnown = true;
  private volatile SecurityLevels ringLevels = SecurityLevels.NONE;
  private volatile Exposure exposure = Exposure.LOOPBACK;
  private volatile Peers peers = Peers.NONE;
  private volatile ProbeAnswer self;
  private volatile boolean isClosedInOpenRing;
  private volatile boolean isSettled;
  private volatile boolean isRestarting;
  private volatile boolean arePortsOpen;
  private volatile boolean isNewRing;
  private volatile boolean hasBeenBlank;
  private volatile boolean writesFormat6;
  private volatile AntiEntropyView antiEntropy = AntiEntropyView.NONE;
  private volatile Supplier<HintsView> hints = () -> HintsView.NONE;

  /** The view of a node whose actors have published nothing yet. */
  public NodeView(SteadyClock time, HybridClock clock, Optional<NodeTls> tls) {
    this.time = time;
    this.clock = clock;
    this.tls = tls;
  }

  public NodeReports reports() {
    return reports;
  }

  /** Which nodes respond late to the requests of this one. */
  public Lateness lateness() {
    return lateness;
  }

  public void publishRing(Ring now) {
    ring = now;
  }

  public void publishState(RingState now) {
    if (now.isBlank()) hasBeenBlank = true;
    state = now;
  }

  /** The ring state; blank without a ring, and until it is read from disk. */
  public RingState state() {
    return isStateRead() ? state : RingState.BLANK;
  }

  /** Whether the ring state was read from disk. */
  public boolean isStateRead() {
    return state != null;
  }

  public void publishMembershipStatus(MembershipStatus now) {
    membershipStatus = now;
  }

  /** The status of this node in its ring. */
  public MembershipStatus membershipStatus() {
    return isComparingDisk && membershipStatus.mayServe()
        ? MembershipStatus.COMPARING
        : membershipStatus;
  }

  /** The reason for a client while this node may not serve, or lacks its ring or its buckets. */
  public String whyNotReady() {
    return membershipStatus().mayServe()
        ? "this node is starting: its buckets are not read from disk yet"
        : membershipStatus().message();
  }

  /** Sets whether the node must compare its disk with other members before it serves. */
  public void publishComparingDisk(boolean now) {
    isComparingDisk = now;
  }

  public void publishProbeAnswers(SortedMap<NodeId, ProbeAnswer> now) {
    probeAnswers = now;
  }

  /** The last probe answer of each peer. */
  public SortedMap<NodeId, ProbeAnswer> probeAnswers() {
    return probeAnswers;
  }

  /** The data directory has stored format 6. */
  public void publishFormat6() {
    writesFormat6 = true;
  }

  /** Whether this node may store and send what version 0.6.0 cannot read. It stays true. */
  public boolean writesFormat6() {
    return writesFormat6;
  }

  /**
   * What this node announces. After an upgrade, it offers format 6 only when all its replicas vote.
   * Conditions would otherwise fail between the switch and the end of the enrolments.
   */
  public FormatVersions formats() {
    if (writesFormat6) return FormatVersions.OURS.inLatestFormat();
    return hasBeenBlank || reports.withoutVote().filter(Set::isEmpty).isPresent()
        ? FormatVersions.OURS
        : FormatVersions.OURS.without(Feature.FORMAT_6);
  }

  /**
   * The other members that prevent the use of a feature, reachable or not. The latest answers to
   * probes count before the journal has stored them.
   */
  public SortedSet<NodeId> membersLacking(Feature feature) {
    Set<NodeId> others = new HashSet<>(ring().map(Ring::participants).orElse(Set.of()));
    self().map(ProbeAnswer::id).ifPresent(others::remove);
    RingState stored = state();
    // The state changes before the ring, and has then forgotten the features of a removed member.
    stored.ring().ifPresent(next -> others.retainAll(next.participants()));
    MemberSupport support =
        stored.support().merge(MemberSupport.of(probeAnswers.values(), stored.identity()));
    return support.lacking(feature, others);
  }

  /**
   * Whether a majority may have changed a catalog without this node. The argument is the path of
   * its keeper.
   */
  public boolean isBehind(String keeper) {
    return behind.contains(keeper);
  }

  /** See {@link #isBehind}. */
  public void publishBehind(String keeper, boolean isBehind) {
    if (isBehind) behind.add(keeper);
    else behind.remove(keeper);
  }

  public void publishCatalog(BucketCatalog now) {
    catalog = now;
  }

  /** The node begins to read its users. Until it knows them, only the levels apply. */
  public void publishLastLevels(AccessCatalog now) {
    access = now;
    isAccessKnown = false;
  }

  public void publishAccess(AccessCatalog now) {
    access = now;
    isAccessKnown = true;
  }

  public void publishRingLevels(SecurityLevels now) {
    ringLevels = now;
  }

  /** The levels in the catalog of the ring. Those that this node applies can be stricter. */
  public SecurityLevels ringLevels() {
    return ringLevels;
  }

  public void publishClosedInOpenRing(boolean now) {
    isClosedInOpenRing = now;
  }

  /** Whether this node rejects clients that the other members serve. */
  public boolean isClosedInOpenRing() {
    return isClosedInOpenRing;
  }

  public void publishExposure(Exposure now) {
    exposure = now;
  }

  public Exposure exposure() {
    return exposure;
  }

  /** Whether this node serves other machines without TLS and a user. */
  public boolean isOpen() {
    return exposure.isExposed() && !access.levels().isEnforced();
  }

  /** The users, grants and levels; without users until {@link #isAccessKnown}. */
  public AccessCatalog access() {
    return access;
  }

  /** Whether the users were read from disk and, if necessary, confirmed by another node. */
  public boolean isAccessKnown() {
    return isAccessKnown;
  }

  public void publishPeers(Peers now) {
    time.onPeersChanged();
    peers = now;
  }

  public void publishSelf(ProbeAnswer now) {
    self = now;
  }

  public void publishPortsOpen() {
    arePortsOpen = true;
  }

  public boolean arePortsOpen() {
    return arePortsOpen;
  }

  public void publishRestarting() {
    isRestarting = true;
  }

  /** Whether the actors stop to start again. */
  public boolean isRestarting() {
    return isRestarting;
  }

  public void publishNewRing() {
    isNewRing = true;
  }

  /** Whether the ring was created since the actors started. */
  public boolean isNewRing() {
    return isNewRing;
  }

  public void publishSettled() {
    isSettled = true;
  }

  public void publishAntiEntropy(AntiEntropyView now) {
    antiEntropy = now;
  }

  /** TLS between nodes; empty without a certificate. */
  public Optional<NodeTls> tls() {
    return tls;
  }

  /** The keys that clients of this node watch. */
  public Watched<Key> watchedKeys() {
    return watchedKeys;
  }

  /** The buckets at whose feeds clients of this node wait. */
  public Watched<Bucket> watchedFeeds() {
    return watchedFeeds;
  }

  /** The clock of this node. */
  public SteadyClock time() {
    return time;
  }

  /** The time of this node, in milliseconds since 1970. */
  public long nowMillis() {
    return time.getAsLong();
  }

  /** The clock that orders the writes of this node. */
  public HybridClock clock() {
    return clock;
  }

  public void publishHints(Supplier<HintsView> source) {
    hints = source;
  }

  /** The hints that this node stores. */
  public HintsView hints() {
    return hints.get();
  }

  /** The state of anti-entropy. */
  public AntiEntropyView antiEntropy() {
    return antiEntropy;
  }

  /** Whether the peers have had time to find this node, and to form one cluster with it. */
  public boolean isSettled() {
    return isSettled;
  }

  /** Empty until it has been read from disk. */
  public Optional<Ring> ring() {
    return Optional.ofNullable(ring);
  }

  /**
   * The bucket properties; empty until they and the users are known. Without them, the node must
   * not serve requests for data.
   */
  public Optional<BucketCatalog> catalog() {
    return isAccessKnown ? Optional.ofNullable(catalog) : Optional.empty();
  }

  /** How far a restore into the ring is; none until the {@link #catalog} is known. */
  public RestoreMark restoreMark() {
    BucketCatalog known = catalog;
    return known == null ? RestoreMark.NONE : known.restoreMark();
  }

  /** The highest {@code n_val} of any bucket; 1 until the {@link #catalog} is known. */
  public int maxReplicas() {
    return catalog().map(BucketCatalog::maxReplicas).orElse(1);
  }

  public Peers peers() {
    return peers;
  }

  /** This node's own probe answer; empty until the peer monitor runs. */
  public Optional<ProbeAnswer> self() {
    return Optional.ofNullable(self);
  }
}
