package io.gramme.pb.field;

import io.gramme.api.keys.KeyRules;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOptions.SyncOnWrite;
import java.time.Duration;
import java.util.Optional;

/**
 * Collects the options of one request. Messages have no common interface, so the caller passes each
 * field with its presence. The bucket defines the absent ones, and a consistent type ignores all
 * quorums. Not thread-safe.
 */
public final class Options {

  private final BucketProperties bucket;
  private final Duration timeout;
  private Quorum r = Quorum.DEFAULT;
  private Quorum pr = Quorum.DEFAULT;
  private Quorum w = Quorum.DEFAULT;
  private Quorum dw = Quorum.DEFAULT;
  private Quorum pw = Quorum.DEFAULT;
  private Quorum rw = Quorum.DEFAULT;
  private Quorum nodeConfirms = Quorum.DEFAULT;
  private Flag basicQuorum = Flag.DEFAULT;
  private Flag notfoundOk = Flag.DEFAULT;
  private boolean isSloppy = true;

  public Options(BucketProperties bucket, Duration timeout) {
    this.bucket = bucket;
    this.timeout = timeout;
  }

  /** The number of replicas that must answer a read. */
  public Options r(boolean isPresent, int number) throws RejectedException {
    if (isPresent) r = positive("r", number);
    return this;
  }

  /** The number of primaries that must answer a read. */
  public Options pr(boolean isPresent, int number) throws RejectedException {
    if (isPresent) pr = quorum(number);
    return this;
  }

  /** The number of replicas that must acknowledge a write. */
  public Options w(boolean isPresent, int number) throws RejectedException {
    if (isPresent) w = ofWrite("w", number);
    return this;
  }

  /** The number of replicas that must store a write durably. */
  public Options dw(boolean isPresent, int number) throws RejectedException {
    if (isPresent) dw = ofWrite("dw", number);
    return this;
  }

  /** The number of primaries that must acknowledge a write. */
  public Options pw(boolean isPresent, int number) throws RejectedException {
    if (isPresent) pw = ofWrite("pw", number);
    return this;
  }

  /** The default of {@code r} and {@code w} for a delete. */
  public Options rw(boolean isPresent, int number) throws RejectedException {
    if (isPresent) rw = bucket.isConsistent() ? ofWrite("rw", number) : positive("rw", number);
    return this;
  }

  /** The number of distinct nodes that must answer. */
  public Options nodeConfirms(boolean isPresent, int number) throws RejectedException {
    if (isPresent) nodeConfirms = quorum(number);
    return this;
  }

  /** Whether a read returns "not found" when a majority found nothing. */
  public Options basicQuorum(boolean isPresent, boolean isSet) {
    if (isPresent) basicQuorum = isSet ? Flag.TRUE : Flag.FALSE;
    return this;
  }

  /** Whether "not found" counts as an answer. */
  public Options notfoundOk(boolean isPresent, boolean isSet) {
    if (isPresent) notfoundOk = isSet ? Flag.TRUE : Flag.FALSE;
    return this;
  }

  /** Whether fallbacks count toward {@code r} and {@code w}. */
  public Options sloppyQuorum(boolean isPresent, boolean isSet) {
    if (isPresent) isSloppy = isSet;
    return this;
  }

  /** The field {@code n_val}, which must be that of the bucket. */
  public Options replicas(boolean isPresent, int number) throws RejectedException {
    if (isPresent && number != bucket.replicas()) throw violation();
    return this;
  }

  /** The options of a read. */
  public ReadOptions reading() {
    Quorum answers = r.or(rw);
    Quorum primaries = isSloppy ? pr : larger(pr, "pr", answers.or(bucket.quorum("r")));
    return new ReadOptions(answers, primaries, nodeConfirms, basicQuorum, notfoundOk, timeout);
  }

  /** The options of a write. */
  public WriteOptions writing() {
    Quorum answers = w.or(rw);
    Quorum primaries = isSloppy ? pw : larger(pw, "pw", answers.or(bucket.quorum("w")));
    return new WriteOptions(answers, primaries, dw, nodeConfirms, SyncOnWrite.DEFAULT, timeout);
  }

  /** The quorum of primaries, raised to that of all answers. */
  private Quorum larger(Quorum primaries, String property, Quorum answers) {
    int required = primaries.or(bucket.quorum(property)).among(bucket.replicas());
    return required > answers.among(bucket.replicas()) ? primaries : answers;
  }

  /** A quorum of at least 1, because a read needs a replica. */
  private Quorum positive(String name, int number) throws RejectedException {
    if (number == 0 && !bucket.isConsistent())
      throw new RejectedException(name + " must be 1 or more");
    return quorum(number);
  }

  private Quorum ofWrite(String name, int number) throws RejectedException {
    Optional<String> problem =
        KeyRules.voteProblem(name, QuorumNumber.toQuorum(number), bucket.replicas());
    if (bucket.isConsistent() && problem.isPresent()) throw new RejectedException(problem.get());
    return quorum(number);
  }

  private Quorum quorum(int number) throws RejectedException {
    if (bucket.isConsistent()) return Quorum.DEFAULT;
    Quorum quorum = QuorumNumber.toQuorum(number);
    if (quorum.exceeds(bucket.replicas())) throw violation();
    return quorum;
  }

  private RejectedException violation() {
    return new RejectedException(
        new ErrorText(new Refusal.QuorumExceedsReplicas(bucket.replicas())).text());
  }
}
