package io.gramme.request.coordination.read;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.PrimaryState;
import io.gramme.core.quorum.Tally.Slot;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.DigestReads.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes that a read has asked, and their answers.
 *
 * @param tally counts by the slots of the plan's primaries
 * @param answers answers in the order of their arrival
 * @param digests digests that no answer has resolved yet
 * @param fallbacks fallbacks that were asked, in the same order
 * @param ringChanged primaries that know a later ring than the plan. No fallback replaces them,
 *     because a hint may be older than the new replicas
 * @param reach nodes that this read may ask
 * @param fallbacksTried number of the plan's fallbacks that were asked or skipped
 */
public record ReadProgress(
    ReadPlan plan,
    Tally tally,
    List<Answer> answers,
    DigestReads digests,
    List<FallbackRead> fallbacks,
    Set<NodeId> ringChanged,
    Reach reach,
    int fallbacksTried) {

  /**
   * The answer of one node.
   *
   * @param isPrimary whether the node is a primary of the key
   * @param isVerified whether the node is a primary that has lost no data
   */
  record Answer(NodeId from, Siblings found, boolean isPrimary, boolean isVerified) {

    /** Whether the answer proves anything. */
    boolean isCounted() {
      return isVerified || !found.isEmpty();
    }

    boolean foundNothing() {
      return isVerified && found.isEmpty();
    }
  }

  /** A fallback that was asked in place of the primary of a slot. */
  record FallbackRead(NodeId node, int slot, boolean hasAnswered) {}

  public ReadProgress {
    answers = List.copyOf(answers);
    fallbacks = List.copyOf(fallbacks);
  }

  /**
   * Requests the value from every reachable primary, and the hints from one fallback for each other
   * primary.
   */
  static Step<ReadProgress, ReadEffect> begin(ReadPlan plan, Reach reach) {
    return begin(plan, reach, DigestReads.NONE);
  }

  /** Requests the value from one primary and digests from the others. */
  static Step<ReadProgress, ReadEffect> begin(ReadPlan plan, Reach reach, NodeId self) {
    Optional<NodeId> source = reach.sourceAmong(plan.primaries(), self);
    return begin(plan, reach, source.map(DigestReads::exceptFrom).orElse(DigestReads.NONE));
  }

  static Step<ReadProgress, ReadEffect> begin(ReadPlan plan, Reach reach, DigestReads digests) {
    ReadProgress progress =
        new ReadProgress(plan, plan.newTally(), List.of(), digests, List.of(), Set.of(), reach, 0);
    List<ReadEffect> effects = new ArrayList<>(plan.primaries().size());
    for (int slot = 0; slot < plan.primaries().size(); slot++) {
      NodeId primary = plan.primaries().get(slot);
      if (reach.contains(primary)) {
        effects.add(
            digests.requestsDigestFrom(primary)
                ? new ReadEffect.AskForDigest(primary)
                : new ReadEffect.Ask(primary));
      } else {
        Step<ReadProgress, ReadEffect> asked =
            progress.with(progress.tally.fail(slot)).askFallback(slot);
        progress = asked.next();
        effects.addAll(asked.effects());
      }
    }
    return Step.to(progress, effects);
  }

  /**
   * Adds an answer. Only the first answer of a node counts, even if the node had failed before.
   * "Not found" counts from a verified replica and never from a fallback.
   */
  ReadProgress withAnswer(NodeId from, Siblings found, boolean isVerified) {
    int slot = plan.primaries().indexOf(from);
    if (slot < 0) return fallbackResponded(from, found);
    if (hasAnswered(from)) return this;
    boolean counts = !found.isEmpty() || isVerified && plan.notfoundOk();
    return with(counts ? tally.agree(slot, false) : tally.fail(slot))
        .with(new Answer(from, found, true, isVerified));
  }

  /** Adds a digest. It counts only after it is resolved. */
  ReadProgress withDigest(NodeId from, long digest) {
    boolean isNew = plan.primaries().contains(from) && !hasAnswered(from) && !digests.has(from);
    return isNew ? with(digests.with(new Entry(from, digest))) : this;
  }

  /**
   * Counts each digest that matches another node's answer as that answer, and requests the values
   * that are still missing, see {@link DigestReads#nodesToAsk}.
   */
  Step<ReadProgress, ReadEffect> resolveDigests() {
    if (digests.areResolved()) return Step.to(this);
    ReadProgress progress = this;
    for (Entry entry : digests.entries()) {
      for (Answer answer : answers) {
        if (progress.digests.has(entry.from()) && matches(entry.digest(), answer.found()))
          progress = progress.withAnswer(entry.from(), answer.found(), true);
      }
    }
    return progress.askAgain();
  }

  private boolean matches(long digest, Siblings found) {
    return !found.isEmpty() && VnodeProtocol.DigestRead.of(plan.key(), found) == digest;
  }

  private Step<ReadProgress, ReadEffect> askAgain() {
    List<NodeId> again =
        digests.nodesToAsk(
            it -> tally.slots().get(plan.primaries().indexOf(it)).state() == PrimaryState.ASKED);
    ReadProgress progress = this;
    List<ReadEffect> effects = new ArrayList<>();
    for (NodeId node : again) {
      progress = progress.with(progress.digests.withRequested(node));
      effects.add(new ReadEffect.AskAgain(node));
    }
    return Step.to(progress, effects);
  }

  private ReadProgress fallbackResponded(NodeId from, Siblings found) {
    if (!isAwaitedFallback(from)) return this;
    int slot = slotOf(from);
    if (found.isEmpty()) return withFallbackAnswer(from).with(tally.fallbackFails(slot));
    return withFallbackAnswer(from)
        .with(tally.fallbackAgrees(slot, false))
        .with(new Answer(from, found, false, false));
  }

  /** Records that a node rejected the request or is down. It is not asked again. */
  ReadProgress withFailure(NodeId from) {
    int slot = plan.primaries().indexOf(from);
    ReadProgress without = reach.suspects(from) ? with(reach.without(from)) : this;
    if (slot >= 0) return without.with(tally.fail(slot)).with(digests.withoutRequest(from));
    return isAwaitedFallback(from)
        ? without.withFallbackAnswer(from).with(tally.fallbackFails(slotOf(from)))
        : without.with(reach.without(from));
  }

  /**
   * Records that a node may be down. {@link #askSuspected} asks it again if it is a primary that
   * has not responded.
   */
  ReadProgress withSuspicion(NodeId of) {
    int slot = plan.primaries().indexOf(of);
    boolean isAwaited = slot >= 0 && tally.slots().get(slot).state() == PrimaryState.ASKED;
    return isAwaited
        ? with(tally.fail(slot)).with(digests.withoutRequest(of)).with(reach.suspecting(of))
        : withFailure(of);
  }

  /** Records that a primary knows a later ring than the plan. It is not asked again. */
  ReadProgress withRingChanged(NodeId from) {
    int slot = plan.primaries().indexOf(from);
    if (slot < 0) return this;
    Set<NodeId> more = new HashSet<>(ringChanged);
    more.add(from);
    return new ReadProgress(
        plan,
        tally.fail(slot),
        answers,
        digests.withoutRequest(from),
        fallbacks,
        Set.copyOf(more),
        reach,
        fallbacksTried);
  }

  /** Asks the first fallback for a failed primary, unless one was already asked. */
  Step<ReadProgress, ReadEffect> replace(NodeId primary) {
    int slot = plan.primaries().indexOf(primary);
    boolean isReplaced = slot < 0 || fallbacks.stream().anyMatch(it -> it.slot() == slot);
    return isReplaced ? Step.to(this) : askFallback(slot);
  }

  /**
   * Asks one fallback for each primary that has not answered, and requests the values behind all
   * unresolved digests.
   */
  Step<ReadProgress, ReadEffect> hedge() {
    ReadProgress progress = this;
    List<ReadEffect> effects = new ArrayList<>();
    for (int slot = 0; slot < tally.slots().size(); slot++) {
      Slot it = tally.slots().get(slot);
      if (it.hasAnswer() || it.state() != PrimaryState.ASKED) continue;
      if (digests.needsValue(plan.primaries().get(slot))) continue;
      Step<ReadProgress, ReadEffect> asked = progress.replace(plan.primaries().get(slot));
      progress = asked.next();
      effects.addAll(asked.effects());
    }
    return Step.to(progress, effects).and(ReadProgress::requestUnresolved);
  }

  /** Stops to wait for primaries that the quorum does not need, because they are late. */
  ReadProgress withoutWaitingForAll() {
    return new ReadProgress(
        plan.waitingForAll(false),
        tally,
        answers,
        digests,
        fallbacks,
        ringChanged,
        reach.withLate(Set.copyOf(plan.primaries())),
        fallbacksTried);
  }

  /** Whether verified primaries alone can soon reach the quorum, for which others have counted. */
  boolean awaitsPrimaries() {
    return tally.awaitsPrimaries(
        this::isVerified, slot -> reach.isPrompt(plan.primaries().get(slot)));
  }

  private boolean isVerified(int slot) {
    NodeId primary = plan.primaries().get(slot);
    for (Answer answer : answers) if (answer.from().equals(primary)) return answer.isVerified();
    return false;
  }

  /**
   * Requests the values behind all unresolved digests: the answers that could resolve them are
   * late.
   */
  Step<ReadProgress, ReadEffect> requestUnresolved() {
    return with(digests.withoutWaiting()).resolveDigests();
  }

  /**
   * Asks as many more fallbacks as the quorum needs, or none if they are too few. Only a read that
   * would otherwise fail does this: to ask all fallbacks each time would overload the remaining
   * nodes.
   */
  Step<ReadProgress, ReadEffect> askMoreFallbacks() {
    ReadProgress progress = this;
    List<ReadEffect> effects = new ArrayList<>();
    for (int slot = 0; slot < tally.slots().size(); slot++) {
      if (progress.tally.status() != Tally.Status.OUT_OF_REACH) break;
      if (tally.slots().get(slot).hasAnswer() || tally.slots().get(slot).isOpen()) continue;
      if (hasCountedAnswer(slot) || ringChanged.contains(plan.primaries().get(slot))) continue;
      Step<ReadProgress, ReadEffect> asked = progress.askFallback(slot);
      progress = asked.next();
      effects.addAll(asked.effects());
    }
    return progress.tally.status() == Tally.Status.OUT_OF_REACH
        ? Step.to(this)
        : Step.to(progress, effects);
  }

  /**
   * Asks all suspected primaries, or none if the quorum stays out of reach. Only a read that would
   * otherwise fail does this, and it asks each of them once.
   */
  Step<ReadProgress, ReadEffect> askSuspected() {
    ReadProgress progress = this;
    List<ReadEffect> effects = new ArrayList<>();
    for (int slot = 0; slot < plan.primaries().size(); slot++) {
      NodeId primary = plan.primaries().get(slot);
      if (!reach.suspects(primary)) continue;
      progress =
          progress
              .with(progress.tally.retry(slot))
              .with(progress.digests.restarted(primary))
              .with(progress.reach.without(primary));
      effects.add(new ReadEffect.AskSuspected(primary));
    }
    return progress.tally.status() == Tally.Status.OUT_OF_REACH
        ? Step.to(this)
        : Step.to(progress, effects);
  }

  /** Asks all fallbacks that are left, for a token. They share a slot, so they count once. */
  Step<ReadProgress, ReadEffect> askRemainingFallbacks() {
    ReadProgress progress = this;
    List<ReadEffect> effects = new ArrayList<>();
    for (NodeId next : plan.fallbacks().subList(fallbacksTried, plan.fallbacks().size())) {
      if (!reach.contains(next)) continue;
      progress = progress.askFallback(0).next();
      effects.add(new ReadEffect.AskForToken(next));
    }
    return Step.to(progress, effects);
  }

  private boolean hasCountedAnswer(int slot) {
    NodeId primary = plan.primaries().get(slot);
    return answers.stream().anyMatch(it -> it.isCounted() && it.from().equals(primary));
  }

  /** Asks the next reachable fallback, if there is one. */
  private Step<ReadProgress, ReadEffect> askFallback(int slot) {
    for (int i = fallbacksTried; i < plan.fallbacks().size(); i++) {
      NodeId next = plan.fallbacks().get(i);
      if (!reach.contains(next)) continue;
      List<FallbackRead> more = new ArrayList<>(fallbacks);
      more.add(new FallbackRead(next, slot, false));
      return Step.to(
          new ReadProgress(
              plan, tally.askFallback(slot), answers, digests, more, ringChanged, reach, i + 1),
          new ReadEffect.AskFallback(next));
    }
    return Step.to(this);
  }

  /** All versions that were returned, resolved by the bucket's policy. */
  Siblings merged() {
    return plan.policy().reconciliation().resolve(unresolved());
  }

  /** The versions of all answers, with those that last-write-wins hides. */
  Siblings unresolved() {
    Siblings merged = Siblings.NONE;
    for (Answer answer : answers) merged = merged.merge(answer.found());
    return merged;
  }

  /**
   * The nodes that returned a version which the primaries' answers do not cover. While a partition
   * moves, only its old primaries count, because a node that has missed the move asks only them.
   */
  List<NodeId> holders() {
    List<Group> groups = plan.replicas().groups();
    if (fallbacks.isEmpty() && groups.size() == 1) return List.of();
    List<NodeId> oldPrimaries = groups.get(0).slots().stream().map(plan.primaries()::get).toList();
    VersionVector stored = VersionVector.EMPTY;
    for (Answer answer : answers)
      if (oldPrimaries.contains(answer.from())) stored = stored.join(answer.found().seen());
    List<NodeId> holders = new ArrayList<>();
    for (Answer answer : answers)
      if (!stored.covers(answer.found().seen())) holders.add(answer.from());
    return holders;
  }

  /** Whether any node has versions of the key. An unresolved digest stands for versions too. */
  boolean hasVersions() {
    return !digests.areResolved() || answers.stream().anyMatch(answer -> !answer.found().isEmpty());
  }

  /** Whether the majority of each group confirms that the key does not exist. */
  boolean majorityFoundNothing() {
    for (Group group : plan.replicas().groups()) {
      int nothing = 0;
      for (int slot : group.slots()) if (foundNothing(slot)) nothing++;
      if (nothing <= group.size() / 2) return false;
    }
    return true;
  }

  private boolean foundNothing(int slot) {
    NodeId primary = plan.primaries().get(slot);
    for (Answer answer : answers) {
      if (answer.from().equals(primary)) return answer.foundNothing();
    }
    return false;
  }

  /** The refusal while too few of the plan's former replicas have responded. */
  Optional<Refusal> shortfallOfFormer() {
    if (plan.former().groups().isEmpty()) return Optional.empty();
    int readQuorum = plan.needs().stream().mapToInt(Tally.Need::required).max().orElse(1);
    int withVersions = (int) answers.stream().filter(it -> !it.found().isEmpty()).count();
    List<NodeId> withoutKey =
        answers.stream().filter(Answer::foundNothing).map(Answer::from).toList();
    return plan.former()
        .shortfall(readQuorum, withVersions, withoutKey)
        .map(why -> ringChanged.isEmpty() ? why : new Refusal.RingChanged());
  }

  /** The primaries whose "not found" did not count. */
  List<NodeId> unverified() {
    return answers.stream().filter(answer -> !answer.isCounted()).map(Answer::from).toList();
  }

  /** The refusal for the client: the ring has changed, or too few nodes answered. */
  Refusal refusal(Optional<Tally.Shortfall> shortfall) {
    return ringChanged.isEmpty() ? Refusal.of(shortfall, unverified()) : new Refusal.RingChanged();
  }

  /** Whether a primary rejected the request, was lost, or is unverified. */
  boolean hasFailedPrimary() {
    for (int slot = 0; slot < tally.slots().size(); slot++) {
      if (tally.slots().get(slot).state() == PrimaryState.FAILED && !hasCountedAnswer(slot))
        return true;
    }
    return false;
  }

  /** A primary that was asked and has not responded, if there is one. */
  public Optional<NodeId> silentPrimary() {
    for (int slot = 0; slot < tally.slots().size(); slot++) {
      NodeId primary = plan.primaries().get(slot);
      boolean isAsked = tally.slots().get(slot).state() == PrimaryState.ASKED;
      if (isAsked && !digests.has(primary)) return Optional.of(primary);
    }
    return Optional.empty();
  }

  boolean hasAnswered(NodeId node) {
    for (Answer answer : answers) if (answer.from().equals(node)) return true;
    return false;
  }

  private boolean isAwaitedFallback(NodeId node) {
    return fallbacks.stream().anyMatch(it -> it.node().equals(node) && !it.hasAnswered());
  }

  private int slotOf(NodeId fallback) {
    for (FallbackRead it : fallbacks) if (it.node().equals(fallback)) return it.slot();
    throw new IllegalArgumentException(fallback + " was not asked as a fallback");
  }

  private ReadProgress with(Tally next) {
    return new ReadProgress(
        plan, next, answers, digests, fallbacks, ringChanged, reach, fallbacksTried);
  }

  private ReadProgress with(Answer answer) {
    List<Answer> more = new ArrayList<>(answers.size() + 1);
    more.addAll(answers);
    more.add(answer);
    DigestReads fewer = digests.without(answer.from());
    return new ReadProgress(
        plan, tally, more, fewer, fallbacks, ringChanged, reach, fallbacksTried);
  }

  private ReadProgress with(DigestReads next) {
    return new ReadProgress(
        plan, tally, answers, next, fallbacks, ringChanged, reach, fallbacksTried);
  }

  private ReadProgress withFallbackAnswer(NodeId fallback) {
    List<FallbackRead> all = new ArrayList<>(fallbacks);
    all.replaceAll(
        it -> it.node().equals(fallback) ? new FallbackRead(fallback, it.slot(), true) : it);
    return new ReadProgress(plan, tally, answers, digests, all, ringChanged, reach, fallbacksTried);
  }

  private ReadProgress with(Reach next) {
    return new ReadProgress(
        plan, tally, answers, digests, fallbacks, ringChanged, next, fallbacksTried);
  }
}
