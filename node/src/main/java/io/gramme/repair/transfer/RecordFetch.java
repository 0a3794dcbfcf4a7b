package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaCountRange;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.Host;
import io.gramme.repair.transfer.Checkpoint.Stored;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Copies a partition from another node into this node's replica. Each page of records needs a slice
 * from admission control. It fetches further pages while it stores one, but holds only a few, so
 * this node's disk limits its speed. Late and repeated replies have no effect. Not thread-safe.
 */
final class RecordFetch {

  private static final int MERGES_AT_ONCE = 8;
  private static final int MAX_PAGES = 3;
  private static final long NO_REQUEST = -1;

  /** Receives the stored pages in order. Nothing follows a failure. */
  interface Listener {
    void stored(Stored page);

    void failed(String why);
  }

  /**
   * The parameters of a fetch.
   *
   * @param range replica counts of the keys to fetch
   * @param settings limits of a page and timeout of a request
   * @param numbers positive request numbers that no earlier fetch has used with this ref
   */
  record Request(
      int partition,
      ReplicaCountRange range,
      NodeId source,
      TransferSettings settings,
      LongSupplier numbers,
      ActorRef<Reply> replies) {}

  private enum Timer {
    PAGE,
    MERGES
  }

  private final Host host;
  private final Request request;
  private final Listener listener;

  /** The fetched pages. The first one is being stored. */
  private final Queue<RecordPage> pages = new ArrayDeque<>();

  /** The requests to this node that lack a response: merges, or the sync. */
  private final Set<Long> merges = new HashSet<>();

  /** The start of the next page; empty while a page is requested, and after the last one. */
  private Optional<Blob> next = Optional.empty();

  private long pageRequest = NO_REQUEST;
  private int sentRecords;
  private boolean hasSentSync;
  private boolean isStopped;

  RecordFetch(Host host, Request request, Listener listener) {
    this.host = host;
    this.request = request;
    this.listener = listener;
  }

  void begin(Blob after) {
    next = Optional.of(after);
    requestPage();
  }

  /** The listener receives nothing more. */
  void stop() {
    isStopped = true;
    pages.clear();
    for (Timer timer : Timer.values()) host.cancelTimer(timer);
  }

  void onReply(Reply reply) {
    boolean isForPage = reply.request() == pageRequest;
    if (isStopped || !isForPage && !merges.remove(reply.request())) return;
    if (isForPage && reply instanceof RecordPage page) onPage(page);
    else if (!isForPage
        && (reply instanceof VnodeProtocol.Stored || reply instanceof MatchingFound)) store();
    else if (reply instanceof Refused it) fail(it.from() + " rejected the request: " + it.why());
    else fail(reply.from() + " sent an unexpected reply");
  }

  private void requestPage() {
    if (next.isEmpty() || pages.size() >= MAX_PAGES) return;
    Blob after = next.get();
    next = Optional.empty();
    host.askForSlice(WorkKind.TRANSFER, answer -> onSliceAnswered(answer, after));
  }

  private void onSliceAnswered(Admission.Answer answer, Blob after) {
    if (isStopped) return;
    if (answer instanceof Admission.Granted) fetch(after);
    else fail("the queue for background work on this node is full");
  }

  private void fetch(Blob after) {
    pageRequest = request.numbers().getAsLong();
    send(
        request.source(),
        Timer.PAGE,
        new TransferProtocol.FetchRecords(
            pageRequest,
            request.partition(),
            after,
            request.settings().sliceBytes(),
            request.range().minReplicas(),
            request.range().maxReplicas(),
            deadline(),
            request.replies()));
  }

  private void onPage(RecordPage page) {
    host.cancelTimer(Timer.PAGE);
    pageRequest = NO_REQUEST;
    pages.add(page);
    if (!page.isEnd()) next = Optional.of(page.last());
    requestPage();
    store();
  }

  private void store() {
    while (!pages.isEmpty()) {
      sendMerges(pages.element().copies());
      if (!merges.isEmpty()) return;
      host.cancelTimer(Timer.MERGES);
      RecordPage page = pages.remove();
      sentRecords = 0;
      hasSentSync = false;
      requestPage();
      listener.stored(
          new Stored(
              page.last(), page.isEnd(), page.copies().size(), page.bytes(), page.bytesLeft()));
    }
  }

  /** A synced merge would not do: LevelDB syncs only its newest log. */
  private void sendMerges(List<RecordCopy> copies) {
    while (sentRecords < copies.size() && merges.size() < MERGES_AT_ONCE)
      merge(copies.get(sentRecords++));
    if (merges.isEmpty() && !copies.isEmpty() && !hasSentSync) syncAll();
  }

  private void syncAll() {
    hasSentSync = true;
    long number = request.numbers().getAsLong();
    merges.add(number);
    send(
        host.node().id(),
        Timer.MERGES,
        new TransferProtocol.FindMatching(
            number, request.partition(), List.of(), deadline(), request.replies()));
  }

  private void merge(RecordCopy copy) {
    long number = request.numbers().getAsLong();
    merges.add(number);
    send(
        host.node().id(),
        Timer.MERGES,
        new VnodeProtocol.Merge(
            number,
            request.partition(),
            copy.key(),
            copy.siblings(),
            copy.policy(),
            MergeCause.TRANSFER,
            Durability.OS,
            deadline(),
            request.replies()));
  }

  private void send(NodeId to, Timer timer, VnodeProtocol.Command command) {
    Duration timeout = request.settings().timeout();
    host.send(to, command);
    host.startTimer(
        timer,
        timeout,
        () -> fail("no reply from " + to + " within " + timeout.toMillis() + " ms"));
  }

  private long deadline() {
    return host.deadline(request.settings().timeout());
  }

  private void fail(String why) {
    stop();
    listener.failed(why);
  }
}
