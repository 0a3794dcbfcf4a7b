package io.gramme.pb.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.gramme.api.SharedByPorts;
import io.gramme.api.access.Caller;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Requirement;
import io.gramme.api.keys.RefusalText;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.metrics.Operation;
import io.gramme.api.metrics.RequestMetrics;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.core.model.Bucket;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.frame.Code;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.frame.FrameHead;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request, from the head of its frame to the last frame of its response. It applies the limits,
 * the access check and the metrics. Only the thread of its connection calls it, and its stages
 * never fail.
 *
 * <pre>
 *   {@link #admit} ──▶ {@link #reserve} ──▶ {@link #respond} ──▶ {@link #frame} ──▶ {@link #end}
 *                                       ▲    │
 *                                       {@link #next}
 * </pre>
 */
public final class Exchange {

  private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

  private static final Reply INTERNAL_ERROR =
      Reply.error(RefusalText.INTERNAL_ERROR, RequestOutcome.FAILED);

  /** The memory of one parsed field, with what a handler makes of it. */
  private static final int FIELD_BYTES = 128;

  private final FrameHead head;
  private final Call call;
  private final SharedByPorts shared;
  private final Optional<Row<?>> row;
  private final Sender sender;
  private final ByteBudget.Reservation requestBytes;
  private final ByteBudget.Reservation responseBytes;
  private boolean isStarted;

  /** Begins the request of a frame. */
  public Exchange(FrameHead head, Call call) {
    this.head = head;
    this.call = call;
    this.shared = call.services().shared();
    this.row = CodeTable.row(head.code());
    this.sender =
        new Sender(call, call.state().credentials(), row.map(Row::name).orElse("unknown code"));
    this.requestBytes = shared.memory().requests().open(call::requester);
    this.responseBytes = shared.memory().responses().open(call::requester);
  }

  /**
   * Decides by the head alone. While users are enforced, only a user can occupy the budget.
   *
   * @param maxDrainedBytes the size of a rejected message that the node reads and drops
   */
  public CompletionStage<Admission> admit(long maxDrainedBytes) {
    FrameLimits limits = new FrameLimits(call.limits(), maxDrainedBytes);
    Optional<Reply> fatal = limits.fatalError(head);
    if (fatal.isPresent())
      return CompletableFuture.completedFuture(new Admission.Close(fatal.get()));
    if (!call.peer().isEncrypted() && head.code() != Code.START_TLS.request())
      shared.plain().add(call.peer().address(), System.nanoTime());
    Optional<Reply> error =
        row.isPresent()
            ? limits.sizeError(head, row.get())
            : Optional.of(Reply.refused("Unknown message code: " + head.code()));
    if (error.isEmpty() && !(isLarge() && shared.access().isEnforced()))
      return CompletableFuture.completedFuture(new Admission.Read());
    return refusalOfAnyUser()
        .exceptionally(failure -> Optional.of(failed(failure)))
        .thenApply(refusal ->
            refusal
                .or(() -> error)
                .<Admission>map(Admission.Drop::new)
                .orElseGet(Admission.Read::new));
  }

  private CompletionStage<Optional<Reply>> refusalOfAnyUser() {
    return sender
        .check(Requirement.ANY_USER)
        .thenApply(decision ->
            decision instanceof Decision.Allowed
                ? Optional.empty()
                : Optional.of(Sender.reply((Decision.Refused) decision)));
  }

  /** Whether the message needs a reservation. */
  public boolean isLarge() {
    return head.messageBytes() > ByteBudget.LARGE_BYTES;
  }

  /** Reserves the memory for the message before it arrives. Returns false above the budget. */
  public boolean reserve() {
    return requestBytes.resize(head.messageBytes());
  }

  /** Performs an admitted request. It continues if the connection closes. */
  public CompletionStage<Reply> respond(ByteString message) {
    isStarted = true;
    shared.inFlight().begin();
    return started(() -> checked(row.orElseThrow(), message)).handle(this::onFirstReply);
  }

  private Reply onFirstReply(Reply first, Throwable failure) {
    Reply reply = failure == null ? first : failed(failure);
    // A stream can refer to its request until it ends.
    if (reply instanceof Reply.Part) call.onEnd(requestBytes::release);
    else requestBytes.release();
    shared.inFlight().end(reply.outcome() == RequestOutcome.FAILED && !call.isEnded());
    return reply;
  }

  private <M extends Message> CompletionStage<Reply> checked(Row<M> of, ByteString bytes) {
    M message;
    try {
      if (!reserveFields(of, bytes)) return Reply.OVERLOAD.now();
      message = of.parse(bytes);
    } catch (InvalidProtocolBufferException e) {
      Reply invalid = Reply.refused("Message decoding error: " + e.getMessage());
      return refusalOfAnyUser().thenApply(refusal -> refusal.orElse(invalid));
    }
    // Read before the check: a node that becomes complete in between gets stricter levels.
    boolean isReady =
        of.subject() == Row.Subject.CONNECTION || call.services().admin().isComplete();
    Requirement needs = of.needs().apply(message);
    return sender
        .check(needs)
        .thenCompose(decision -> {
          if (decision instanceof Decision.Refused refused) return Sender.reply(refused).now();
          if (!isReady || isClosedByRestore(of)) return Reply.OVERLOAD.now();
          return counted(of, message, needs, ((Decision.Allowed) decision).caller());
        });
  }

  private boolean isClosedByRestore(Row<?> of) {
    return of.subject() == Row.Subject.DATA && call.services().buckets().restoreMark().closesRing();
  }

  /** A field of two bytes becomes objects, so the length alone does not bound a message. */
  private boolean reserveFields(Row<?> of, ByteString bytes) throws InvalidProtocolBufferException {
    long fields = of.countFields(bytes);
    boolean isSmall = bytes.size() <= ByteBudget.LARGE_BYTES / FIELD_BYTES;
    return isSmall || requestBytes.resize(bytes.size() + fields * FIELD_BYTES);
  }

  private <M extends Message> CompletionStage<Reply> counted(
      Row<M> of, M message, Requirement needs, Caller caller) {
    String type = needs.on().type();
    // Clients must not create label values.
    Optional<RequestMetrics.Measurement> measurement =
        of.operation()
            .filter(it -> exists(type))
            .map(operation -> shared.metrics().requests().begin(operation, type));
    return handled(of, message)
        .thenApply(reply -> {
          measurement.ifPresent(it -> it.end(reply.outcome()));
          if (of.subject() == Row.Subject.PROPERTIES)
            shared.audit().changed(sender.attempt(needs), caller, reply.outcome());
          return reply;
        });
  }

  private boolean exists(String type) {
    return Bucket.isTypeName(type) && call.services().buckets().ofType(type).isPresent();
  }

  private <M extends Message> CompletionStage<Reply> handled(Row<M> of, M message) {
    try {
      return of.handler().handle(message, call);
    } catch (RejectedException e) {
      return Reply.refused(e.getMessage()).now();
    }
  }

  /** The reply after a part of a stream. */
  public CompletionStage<Reply> next(Reply.Part sent) {
    return started(sent.next()).exceptionally(this::failed);
  }

  private static CompletionStage<Reply> started(Supplier<CompletionStage<Reply>> work) {
    try {
      return work.get();
    } catch (RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  /** The end of a call cancels its work, which is no fault. */
  private Reply failed(Throwable failure) {
    if (!call.isEnded())
      LOG.error("Request failed: code {}. The client received an error.", head.code(), failure);
    return INTERNAL_ERROR;
  }

  /** The frame of a reply, with memory reserved until the next one; empty above the budget. */
  public Optional<Frame> frame(Reply reply) {
    int code = reply.isError() ? Frame.ERROR : row.orElseThrow().code().response();
    Frame frame = new Frame(code, reply.earlier(), reply.message());
    return responseBytes.resize(frame.size()) ? Optional.of(frame) : Optional.empty();
  }

  /** The error for a reply whose frame is above the budget. */
  public Reply inPlaceOf(Reply tooLarge) {
    boolean isWrite = row.flatMap(Row::operation).filter(Operation.PUT::equals).isPresent();
    return isWrite && !tooLarge.isError()
        ? Reply.error(RefusalText.STORED_WITHOUT_RESPONSE, RequestOutcome.UNAVAILABLE)
        : Reply.OVERLOAD;
  }

  /** Releases the memory, after the last frame or when the connection closes. */
  public void end() {
    if (!isStarted) requestBytes.release();
    responseBytes.release();
    call.end();
  }
}
