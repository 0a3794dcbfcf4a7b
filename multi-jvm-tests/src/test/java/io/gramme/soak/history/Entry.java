package io.gramme.soak.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Map;

/** One line of a history. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "entry")
@JsonSubTypes({
  @Type(value = Entry.Start.class, name = "start"),
  @Type(value = Entry.Read.class, name = "read"),
  @Type(value = Entry.Write.class, name = "write"),
  @Type(value = Entry.TokenRead.class, name = "token-read"),
  @Type(value = Entry.ConsistentRead.class, name = "consistent-read"),
  @Type(value = Entry.ConsistentWrite.class, name = "consistent-write"),
  @Type(value = Entry.ConsistentAudit.class, name = "consistent-audit"),
  @Type(value = Entry.Increment.class, name = "increment"),
  @Type(value = Entry.SessionStep.class, name = "session-step"),
  @Type(value = Entry.RedisRequest.class, name = "redis"),
  @Type(value = Entry.Query.class, name = "query"),
  @Type(value = Entry.Page.class, name = "page"),
  @Type(value = Entry.Beginning.class, name = "beginning"),
  @Type(value = Entry.MirrorAudit.class, name = "mirror-audit"),
  @Type(value = Entry.Fault.class, name = "fault"),
  @Type(value = Entry.Audit.class, name = "audit"),
  @Type(value = Entry.End.class, name = "end")
})
public sealed interface Entry {

  /** An entry about one key. */
  sealed interface OfKey extends Entry {
    Key key();
  }

  /** An entry of the consumer of one feed. */
  sealed interface OfFeed extends Entry {
    Feed feed();
  }

  /** An entry that is one exchange with a node. */
  sealed interface Exchanged extends Entry {
    Exchange exchange();

    default Span span() {
      return exchange().span();
    }

    default boolean hasSucceeded() {
      return exchange().outcome() == Outcome.SUCCEEDED;
    }
  }

  /** A request for a key that is read and written. */
  sealed interface Request extends OfKey, Exchanged {}

  /**
   * The first entry.
   *
   * @param time time of day at which all spans count 0, for a comparison with the logs
   */
  record Start(long seed, String time) implements Entry {}

  /** A read. Its content is {@link Content#NONE} unless it succeeded. */
  record Read(Key key, Exchange exchange, Content content) implements Request {}

  /** A write, which the client sends once. */
  record Write(Key key, Exchange exchange, Change change) implements Request {}

  /**
   * A read with a token. Its content is {@link Content#NONE} unless it succeeded.
   *
   * @param origin the span of the write, or of the read with a token, that returned this token
   */
  record TokenRead(Key key, Exchange exchange, Content content, Span origin) implements Request {}

  /** A read of a consistent key. Its version is {@link Version#NONE} unless it succeeded. */
  record ConsistentRead(Key key, Exchange exchange, Version version) implements Request {}

  /**
   * A write of a consistent key, which the client sends once.
   *
   * @param revision the revision of an acknowledged put; else 0
   */
  record ConsistentWrite(Key key, Exchange exchange, Proposal proposal, long revision)
      implements Request {

    /** The state of the key after this write, if it was acknowledged. */
    public Version version() {
      return new Version(proposal.value(), revision);
    }
  }

  /**
   * The time in which a healed ring had to serve a consistent key: a read at each member, and a
   * write. These requests have entries of their own.
   */
  record ConsistentAudit(Key key, Span span, List<Integer> members) implements OfKey {}

  /**
   * An increment of a consistent key by 1, which the client sends once.
   *
   * @param number the returned sum; 0 unless it succeeded
   */
  record Increment(Key key, Exchange exchange, long number) implements Exchanged {}

  /** A request for the session of a user. Except for a login, it succeeds if it finds a value. */
  record SessionStep(Key key, Exchange exchange, SessionAction action) implements Exchanged {

    /** Whether the node has found no session. */
    @JsonIgnore
    public boolean isAbsent() {
      return exchange.outcome() == Outcome.NOT_FOUND;
    }
  }

  /**
   * A command at the Redis port, which the client sends once.
   *
   * @param result as {@link RedisCommand.Verb} defines it; 0 unless it succeeded
   */
  record RedisRequest(Key key, Exchange exchange, RedisCommand command, long result)
      implements Exchanged {}

  /**
   * A query for the entries of some keys, with all its pages.
   *
   * @param matches the results in the order of their arrival; none unless it succeeded
   */
  record Query(KeyRange range, Exchange exchange, List<Match> matches) implements Entry {

    public boolean hasSucceeded() {
      return exchange.outcome() == Outcome.SUCCEEDED;
    }
  }

  /**
   * A request for a page of changes, or for a cursor for "now".
   *
   * @param events none unless it succeeded
   * @param isComplete whether it succeeded and reached the end of every log
   */
  record Page(Feed feed, Exchange exchange, List<Event> events, boolean isComplete)
      implements OfFeed {

    public Span span() {
      return exchange.span();
    }

    public boolean hasSucceeded() {
      return exchange.outcome() == Outcome.SUCCEEDED;
    }
  }

  /**
   * The beginning of a consumer, at first and after 410.
   *
   * @param contents the listed keys, which replace its mirror
   */
  record Beginning(Feed feed, Span span, Map<String, Content> contents) implements OfFeed {}

  /**
   * The content of a bucket on a healed ring, after its consumer has received a complete page.
   *
   * @param bucket the result of a read by key, also for keys without a value
   */
  record MirrorAudit(Feed feed, Span span, Map<String, Content> bucket) implements OfFeed {}

  /**
   * A fault.
   *
   * @param nodes the affected nodes; for a partition, those of one side
   * @param span its duration; for a lost disk, the time in which the node was killed
   */
  record Fault(FaultKind kind, List<Integer> nodes, Span span) implements Entry {}

  /**
   * The state of a key on a healed ring, after its last request.
   *
   * @param digests digest of the record by primary, from before the reads and their repairs
   * @param contents result of a read by node; empty if the digests differ, or if a read failed
   */
  record Audit(Key key, Span span, Map<Integer, String> digests, Map<Integer, Content> contents)
      implements OfKey {}

  /**
   * The last entry.
   *
   * @param problem the reason why the run ended early; empty if it is complete
   */
  record End(long micros, String problem) implements Entry {}
}
