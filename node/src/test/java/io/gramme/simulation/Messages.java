package io.gramme.simulation;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Messages, records and rings as lines of a trace. */
public final class Messages {

  private Messages() {}

  /** Records a command, unless it recurs without a cause or only reads. */
  static void note(Machine at, Command command) {
    if (command instanceof VoteProtocol.Prepare it) {
      note(at, it.key(), () -> "Prepare(%d), stamp %d".formatted(it.ballot(), it.stamp()));
    } else if (command instanceof VoteProtocol.Accept it) {
      note(
          at,
          it.key(),
          () -> "Accept(%s), stamp %d".formatted(proposal(Siblings.of(it.proposal())), it.stamp()));
    } else if (command instanceof VnodeProtocol.Merge it) {
      note(
          at,
          it.key(),
          () -> "Merge(%s) for %s".formatted(text(it.siblings(), it.policy()), it.cause()));
    } else if (command instanceof PerformPart it) {
      for (Command each : it.commands()) note(at, each);
    } else if (command instanceof VnodeProtocol.CreateVersion it) {
      note(at, it.key(), () -> "CreateVersion, N=" + it.policy().replicas());
    } else if (command instanceof MaintenanceProtocol.SyncMatching it) {
      note(at, it.entries(), command);
    } else if (command instanceof MaintenanceProtocol.ReapTombstones it) {
      note(at, it.entries(), command);
    } else if (command instanceof TransferProtocol.CleanUpRecords it) {
      note(at, it.entries(), command);
    } else if (command instanceof VoteProtocol.Enrol || command instanceof TransferProtocol.Fence) {
      at.world.note(() ->
          "%s receives %s for partition %d"
              .formatted(at.id, command.getClass().getSimpleName(), command.partition()));
    }
  }

  private static void note(Machine at, List<LeafEntry> entries, Command command) {
    for (LeafEntry entry : entries) note(at, entry.key(), command.getClass()::getSimpleName);
  }

  private static void note(Machine at, Key key, Supplier<String> text) {
    at.world.note(key, () -> at.id + " receives " + text.get());
  }

  static String text(Ring ring) {
    return "ring %d, %s"
        .formatted(
            ring.version().epoch(),
            IntStream.range(0, ring.partitions()).mapToObj(it -> text(ring, it)).toList());
  }

  private static String text(Ring ring, int partition) {
    Stage stage = ring.stage(partition);
    String origin = stage == Stage.SETTLED ? "" : stage + " " + ring.originList(partition) + " to ";
    return origin + ring.targetList(partition);
  }

  /** The values that a GET shows. */
  public static Set<String> valuesOf(Siblings siblings) {
    Set<String> texts = new TreeSet<>();
    siblings
        .distinct()
        .values()
        .forEach(
            it -> texts.add(it.payload() instanceof Value value ? value.data().text() : "a state"));
    return texts;
  }

  /** The version of a consistent key. */
  public static String proposal(Siblings siblings) {
    if (siblings.isEmpty()) return "no record";
    return "%s of revision %d in ballot %d"
        .formatted(valuesOf(siblings), Ballots.revisionOf(siblings), Ballots.ballotOf(siblings));
  }

  private static String text(Siblings siblings, ReplicationPolicy policy) {
    return policy.isConsistent()
        ? proposal(siblings)
        : valuesOf(siblings) + ", N=" + policy.replicas();
  }
}
