package io.gramme.cli.ring;

import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.Confirmation;
import io.gramme.documents.HintStatus;
import io.gramme.documents.TransferStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats the background work of all members as lines for a terminal. */
final class BackgroundView {

  private BackgroundView() {}

  static List<String> transfers(List<MemberResponse<TransferStatus>> members) {
    Table table =
        Table.of("to", "partition", "from", "stage", "keys", "bytes", "rate", "left", "last error");
    List<String> notes = new ArrayList<>();
    for (MemberResponse<TransferStatus> member : members) {
      member.failure().ifPresent(notes::add);
      if (member.document().isEmpty()) continue;
      TransferStatus status = member.document().get();
      if (status.isPaused()) notes.add(member.id() + " is paused.");
      for (TransferStatus.Incoming each : status.transfers())
        table = table.row(transfer(member.id(), each));
    }
    return lines(table, notes, "Nothing moves.");
  }

  private static Object[] transfer(String node, TransferStatus.Incoming transfer) {
    return new Object[] {
      node,
      transfer.partition(),
      transfer.from().isEmpty() ? "-" : transfer.from(),
      transfer.stage(),
      transfer.keys(),
      new Quantity(transfer.bytes()).bytes(),
      new Quantity(transfer.bytesPerSecond()).bytes() + "/s",
      transfer.etaSeconds() < 0 ? "-" : new Quantity(transfer.etaSeconds()).time(),
      transfer.lastError()
    };
  }

  /** Formats the responses to a pause or a resume. */
  static List<String> confirmations(List<MemberResponse<Confirmation>> members) {
    return members.stream()
        .map(it -> it.id() + ": " + it.document().map(Confirmation::done).orElse(it.error()))
        .toList();
  }

  /** Formats the hints and the range repairs that wait for unreachable nodes. */
  static List<String> hints(List<MemberResponse<HintStatus>> members) {
    Table table = Table.of("at", "for", "hints", "bytes", "oldest", "delivering", "last error");
    List<String> notes = new ArrayList<>();
    for (MemberResponse<HintStatus> member : members) {
      member.failure().ifPresent(notes::add);
      if (member.document().isEmpty()) continue;
      HintStatus status = member.document().get();
      for (Map.Entry<String, HintStatus.Target> each : status.targets().entrySet())
        if (isShown(each.getValue()))
          table = table.row(hint(member.id(), each.getKey(), each.getValue()));
      for (Map.Entry<String, List<Integer>> each : status.partitionsPendingRepair().entrySet())
        notes.add(
            "%s has %d partitions to repair with %s."
                .formatted(member.id(), each.getValue().size(), each.getKey()));
    }
    List<String> without =
        members.stream()
            .filter(it -> it.document().filter(status -> status.hints() == 0).isPresent())
            .map(MemberResponse::id)
            .toList();
    if (!without.isEmpty() && members.stream().anyMatch(it -> it.failure().isPresent()))
      notes.add(0, "No hints are kept at " + String.join(", ", without) + ".");
    return lines(table, notes, "No hints are kept.");
  }

  /** Hides targets without hints. A node reports them for some time after the delivery. */
  private static boolean isShown(HintStatus.Target target) {
    return target.hints() > 0 || !target.lastError().isEmpty();
  }

  private static Object[] hint(String node, String id, HintStatus.Target target) {
    long since = target.oldestSinceMillis();
    long seconds = Duration.between(Instant.ofEpochMilli(since), Instant.now()).toSeconds();
    return new Object[] {
      node,
      id,
      target.hints(),
      new Quantity(target.bytes()).bytes(),
      since == 0 ? "-" : new Quantity(Math.max(0, seconds)).time(),
      target.isDelivering() ? "yes" : "no",
      target.lastError()
    };
  }

  /** Formats the state of anti-entropy and of admission control. */
  static List<String> antiEntropy(List<MemberResponse<AntiEntropyStatus>> members) {
    Table table =
        Table.of(
            "node",
            "running",
            "unverified",
            "sessions",
            "compared",
            "sent",
            "tombstones",
            "slices/s",
            "why");
    List<String> notes = new ArrayList<>();
    for (MemberResponse<AntiEntropyStatus> member : members) {
      member.failure().ifPresent(notes::add);
      if (member.document().isPresent())
        table = table.row(comparisons(member.id(), member.document().get()));
    }
    return lines(table, notes, "This node has no ring yet: create one, or join one.");
  }

  private static Object[] comparisons(String node, AntiEntropyStatus status) {
    return new Object[] {
      node,
      status.running(),
      status.partitionsUnverified().size(),
      status.totals().sessions(),
      status.totals().keysCompared(),
      new Quantity(status.totals().bytesSent()).bytes(),
      status.tombstones().count(),
      status.admission().map(it -> String.valueOf(it.slicesPerSecond())).orElse(""),
      status.admission().map(AntiEntropyStatus.Admission::reason).orElse("")
    };
  }

  private static List<String> lines(Table table, List<String> notes, String emptyText) {
    List<String> lines = new ArrayList<>(table.lines());
    if (lines.isEmpty() && notes.isEmpty()) lines.add(emptyText);
    lines.addAll(notes);
    return lines;
  }
}
