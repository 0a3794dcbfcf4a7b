package io.gramme.repair.antientropy;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.repair.antientropy.Question.OfKey;
import io.gramme.repair.antientropy.Question.OfMerge;
import io.gramme.repair.antientropy.Question.OfRecord;
import io.gramme.repair.antientropy.Question.OfRoots;
import io.gramme.repair.antientropy.Question.OfTrees;
import io.gramme.repair.antientropy.SessionEffect.Ask;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * The protocol of one anti-entropy session: it compares and repairs this node's replica of a
 * partition and the replica of a peer (Dynamo §4.7).
 *
 * <pre>
 *   begin ──► Comparing ◄──more questions───┐
 *               │ └──keys differ──► Pausing ──slice──► Exchanging ──next window──► Pausing
 *               └──nothing left───────────────────────────┴──► Finished
 * </pre>
 *
 * <p>The session asks both sides for the roots of their hash trees, and then for branches and
 * leaves where these differ. The cost thus depends on the differences and not on the amount of
 * data. For each different key, it fetches both records, merges them, and sends the result to each
 * side that lacks a part of it. Clients can write in the meantime: the merge of a write that is
 * still on its way changes nothing.
 *
 * <p>A record stores its replica count. If {@code n_val} of the bucket was raised later, a thorough
 * session also finds such records, sends them to the new replicas, and updates their replica count.
 *
 * <p>Questions are idempotent. The session repeats a question without a reply, or one that was
 * rejected for a temporary reason, a limited number of times. If that question concerns one key, it
 * continues with the others, but does not end as complete.
 */
public sealed interface SessionRound {

  /**
   * A replica replied to the question with this number. Replies to other questions have no effect.
   */
  Step<SessionRound, SessionEffect> onReply(long number, Reply reply);

  /** Admission control granted a slice for the next keys. */
  Step<SessionRound, SessionEffect> onSlice();

  /** The timeout for a reply has passed once more. */
  Step<SessionRound, SessionEffect> onTick();

  /** The peer became unreachable. */
  Step<SessionRound, SessionEffect> onPeerLost();

  /**
   * The limits of a session.
   *
   * @param minReplicas minimum replica count of the keys for which both nodes are primaries
   * @param bucketReplicas the current replica count of a bucket, for a thorough session; otherwise
   *     {@link #AS_RECORDED}
   * @param windowKeys maximum number of keys in one slice
   * @param windowBytes the session starts no further key in a slice after this number of bytes; it
   *     fetches larger records one at a time
   * @param keysAtOnce maximum number of keys in progress at the same time
   * @param keysLimit maximum number of keys in one session
   * @param maxTicks number of timeouts after which the session ends without a reply, at least 2
   */
  record Bounds(
      int minReplicas,
      ToIntFunction<Bucket> bucketReplicas,
      int windowKeys,
      long windowBytes,
      int keysAtOnce,
      long keysLimit,
      int maxTicks) {

    /** The replica count of a key is the one in its record. */
    public static final ToIntFunction<Bucket> AS_RECORDED = bucket -> 0;

    public Bounds {
      if (minReplicas < 1 || windowKeys < 1 || windowBytes < 1 || keysAtOnce < 1)
        throw new IllegalArgumentException(
            "replicas, window and concurrent keys must be at least 1");
      if (keysLimit < 1 || maxTicks < 2)
        throw new IllegalArgumentException(
            keysLimit + " keys (at least 1), " + maxTicks + " ticks (at least 2)");
    }

    /** The limits of a regular session. */
    public static Bounds of(int minReplicas, int windowKeys, long windowBytes) {
      return new Bounds(minReplicas, AS_RECORDED, windowKeys, windowBytes, 8, 100_000, 5);
    }

    /** The same limits for a thorough session. */
    public Bounds thorough(ToIntFunction<Bucket> replicas) {
      return new Bounds(
          minReplicas, replicas, windowKeys, windowBytes, keysAtOnce, keysLimit, maxTicks);
    }

    /** The minimum replica count of the trees to compare. */
    int firstTree() {
      return bucketReplicas == AS_RECORDED ? minReplicas : 1;
    }

    /** Whether both nodes are primaries of a key, given the replica count in its record. */
    boolean areBothPrimaries(Key key, int recorded) {
      return Math.max(recorded, bucketReplicas.applyAsInt(key.bucket())) >= minReplicas;
    }
  }

  /** Asks both sides for the roots of their hash trees. */
  static Step<SessionRound, SessionEffect> begin(Bounds bounds) {
    return new SessionProgress(
            bounds, SessionStats.EMPTY, SessionBacklog.of(new OfRoots(bounds.firstTree())), 0, 0)
        .next();
  }

  /** Waits for the replies of both sides to a question about their hash trees. */
  record Comparing(
      SessionProgress progress, OfTrees question, Map<Side, Reply> answers, OpenQuestions questions)
      implements SessionRound {

    @Override
    public Step<SessionRound, SessionEffect> onReply(long number, Reply reply) {
      Optional<OpenQuestions.Entry> entry = questions.entry(number);
      if (entry.isEmpty()) return Step.to(this);
      if (reply instanceof Refused refused) return onRefusal(refused.why());
      if (!question.isAnsweredBy(reply)) return progress.endedWith(Ending.REFUSED);
      Map<Side, Reply> both = new EnumMap<>(Side.class);
      both.putAll(answers);
      both.put(entry.get().side(), reply);
      return both.size() == 2
          ? compared(both.get(Side.HERE), both.get(Side.THERE))
          : Step.to(new Comparing(progress, question, both, questions.without(number)));
    }

    private Step<SessionRound, SessionEffect> compared(Reply here, Reply there) {
      Question.Differences differences =
          question
              .compare(here, there)
              .without(key -> !progress.bounds().areBothPrimaries(key, question.replicas()));
      SessionStats stats = progress.stats();
      if (question instanceof OfRoots) stats = stats.withRoots((Roots) here, (Roots) there);
      if (!differences.questions().isEmpty()) stats = stats.withDifference();
      return progress.with(stats).with(progress.backlog().with(differences)).next();
    }

    private Step<SessionRound, SessionEffect> onRefusal(Reason why) {
      if (isTemporary(why)) return Step.to(this);
      List<OfTrees> smaller = question.divided();
      if (why != Reason.ANSWER_TOO_LARGE || smaller.isEmpty())
        return progress.endedWith(Ending.REFUSED);
      return progress.with(progress.backlog().with(smaller)).next();
    }

    @Override
    public Step<SessionRound, SessionEffect> onSlice() {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onTick() {
      OpenQuestions older = questions.afterTick();
      return older.hasWaited(progress.bounds().maxTicks())
          ? progress.endedWith(Ending.NO_ANSWER)
          : Step.to(new Comparing(progress, question, answers, older), repeated(older));
    }

    @Override
    public Step<SessionRound, SessionEffect> onPeerLost() {
      return progress.endedWith(Ending.PEER_LOST);
    }
  }

  /** Waits for a slice to compare the records of different keys. */
  record Pausing(SessionProgress progress, int ticks) implements SessionRound {

    /** Slices can take long under load, but a missing slice must not block the pair forever. */
    private static final int TIMEOUT = 10;

    @Override
    public Step<SessionRound, SessionEffect> onReply(long number, Reply reply) {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onSlice() {
      SliceWindow window =
          new SliceWindow(
              progress.bounds().windowKeys(), progress.bounds().windowBytes(), Map.of(), List.of());
      return new Exchanging(progress, window, progress.openQuestions()).advance(List.of());
    }

    @Override
    public Step<SessionRound, SessionEffect> onTick() {
      return ticks >= TIMEOUT * progress.bounds().maxTicks()
          ? progress.endedWith(Ending.NO_SLICE)
          : Step.to(new Pausing(progress, ticks + 1));
    }

    @Override
    public Step<SessionRound, SessionEffect> onPeerLost() {
      return progress.endedWith(Ending.PEER_LOST);
    }
  }

  /** Fetches records from both sides and sends merged siblings to the sides that need them. */
  record Exchanging(SessionProgress progress, SliceWindow window, OpenQuestions questions)
      implements SessionRound {

    /** More keys without a reply point to a silent replica, and end the session. */
    private static final int MAX_UNANSWERED = 16;

    @Override
    public Step<SessionRound, SessionEffect> onReply(long number, Reply reply) {
      Optional<OpenQuestions.Entry> open = questions.entry(number);
      if (open.isEmpty()) return Step.to(this);
      Side side = open.get().side();
      OfKey question = (OfKey) open.get().question();
      if (reply instanceof Refused refused) return onRefusal(question.key(), refused.why());
      if (!question.isAnsweredBy(reply)) return progress.endedWith(Ending.REFUSED);
      if (reply instanceof DigestRead)
        return new Exchanging(
                progress, window.withLarge(question.key()), questions.without(question.key()))
            .advance(List.of());
      OpenQuestions remaining = questions.without(number);
      if (reply instanceof KeyRead read) return onKeyRead(question.key(), side, read, remaining);
      SessionStats stats = progress.stats().withMerged(side, ((OfMerge) question).bytes());
      return new Exchanging(progress.with(stats), window, remaining).advance(List.of());
    }

    private Step<SessionRound, SessionEffect> onKeyRead(
        Key key, Side side, KeyRead read, OpenQuestions remaining) {
      KeyRead other = window.firstReplies().get(key);
      if (other == null)
        return Step.to(new Exchanging(progress, window.with(key, read), remaining));
      KeyRead here = side == Side.HERE ? read : other;
      KeyRead there = side == Side.HERE ? other : read;
      ReplicationPolicy policy =
          here.policy()
              .merge(there.policy())
              .withMinReplicas(progress.bounds().bucketReplicas().applyAsInt(key.bucket()));
      Siblings merged = policy.reconciliation().merge(here.siblings(), there.siblings());
      OfMerge merge = new OfMerge(key, merged, policy, merged.encodedBytes());
      OpenQuestions open = remaining;
      List<SessionEffect> copies = new ArrayList<>();
      for (Side to : Side.values()) {
        if (!lacks(to == Side.HERE ? here : there, merge)) continue;
        open = open.ask(to, merge);
        copies.add(new Ask(open.last(), to, merge));
      }
      long fetched = there.siblings().encodedBytes();
      SliceWindow remainingWindow = window.without(key, fetched + copies.size() * merge.bytes());
      SessionStats compared = progress.stats().compared(fetched);
      return new Exchanging(progress.with(compared), remainingWindow, open).advance(copies);
    }

    private Step<SessionRound, SessionEffect> onRefusal(Key key, Reason why) {
      if (isTemporary(why)) return Step.to(this);
      if (why != Reason.RECORD_DAMAGED) return progress.endedWith(Ending.REFUSED);
      SessionProgress damaged = progress.with(progress.stats().withDamaged());
      return new Exchanging(damaged, window.without(key, 0), questions.without(key))
          .advance(List.of());
    }

    /** Starts further keys within the limits, or ends the slice if none is in progress. */
    private Step<SessionRound, SessionEffect> advance(List<SessionEffect> first) {
      List<SessionEffect> effects = new ArrayList<>(first);
      SessionBacklog backlog = progress.backlog();
      SliceWindow left = window;
      OpenQuestions open = questions;
      while (left.hasRoom()
          && backlog.hasKeys()
          && open.keys().size() < progress.bounds().keysAtOnce()) {
        open =
            askBoth(
                open, new OfRecord(backlog.firstKey(), progress.bounds().windowBytes()), effects);
        backlog = backlog.withoutFirstKey();
        left = left.withKeyStarted();
      }
      if (open.isEmpty() && !left.large().isEmpty()) {
        open = askBoth(open, new OfRecord(left.large().get(0), Get.NO_DIGEST), effects);
        left = left.withoutFirstLarge();
      }
      SessionProgress now = progress.with(backlog).after(open);
      return open.isEmpty() ? now.next() : Step.to(new Exchanging(now, left, open), effects);
    }

    private static OpenQuestions askBoth(
        OpenQuestions before, OfRecord question, List<SessionEffect> effects) {
      OpenQuestions open = before;
      for (Side side : Side.values()) {
        open = open.ask(side, question);
        effects.add(new Ask(open.last(), side, question));
      }
      return open;
    }

    @Override
    public Step<SessionRound, SessionEffect> onSlice() {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onTick() {
      OpenQuestions older = questions.afterTick();
      Set<Key> silent = older.keysAfter(progress.bounds().maxTicks());
      if (silent.isEmpty())
        return Step.to(new Exchanging(progress, window, older), repeated(older));
      SessionProgress now = progress.withUnanswered(silent.size());
      if (now.unanswered() > MAX_UNANSWERED) return now.endedWith(Ending.NO_ANSWER);
      SliceWindow left = window;
      for (Key key : silent) {
        older = older.without(key);
        left = left.without(key, 0);
      }
      return new Exchanging(now, left, older).advance(repeated(older));
    }

    @Override
    public Step<SessionRound, SessionEffect> onPeerLost() {
      return progress.endedWith(Ending.PEER_LOST);
    }
  }

  /** The session has ended. Late replies have no effect. */
  record Finished(SessionOutcome outcome) implements SessionRound {

    @Override
    public Step<SessionRound, SessionEffect> onReply(long number, Reply reply) {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onSlice() {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onTick() {
      return Step.to(this);
    }

    @Override
    public Step<SessionRound, SessionEffect> onPeerLost() {
      return Step.to(this);
    }
  }

  /** Whether a later attempt can succeed. */
  private static boolean isTemporary(Reason why) {
    return why == Reason.OVERLOADED || why == Reason.DEADLINE_PASSED;
  }

  /** Compares as the hash trees do: records with equal dots can differ in an emptied state. */
  private static boolean lacks(KeyRead read, OfMerge merge) {
    EntryDigest stored = EntryDigest.of(merge.key(), read.siblings());
    return !stored.equals(stored.with(merge.siblings()))
        || !merge.siblings().isEmpty() && !read.policy().equals(merge.policy());
  }

  private static List<SessionEffect> repeated(OpenQuestions questions) {
    List<SessionEffect> repeated = new ArrayList<>();
    questions
        .open()
        .forEach((number, entry) -> {
          if (entry.isDue()) repeated.add(new Ask(number, entry.side(), entry.question()));
        });
    return repeated;
  }
}
