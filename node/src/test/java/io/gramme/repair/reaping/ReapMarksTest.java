package io.gramme.repair.reaping;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.reaping.ReapMarks.MarkStored;
import io.gramme.repair.reaping.ReapMarks.StoreMark;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReapMarksTest {

  private static final NodeId ANN = new NodeId("ann");

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create("marks", ConfigFactory.parseString("pekko.loglevel = OFF"));

  private final TestProbe<MarkStored> owner = kit.createTestProbe();

  @Test
  void repliesWithStoredMark() {
    ActorRef<ReapMarks.Command> marks = kit.spawn(ReapMarks.create(ANN, new DiskAtThree(true, 2)));
    marks.tell(new StoreMark(7, 5, 0, owner.ref()));
    owner.expectMessage(new MarkStored(7, ANN, 5, 3, 2));
  }

  /** Without a reply, the owner reaps nothing. */
  @Test
  void doesNotReplyWhenDiskStoresNoMark() {
    ActorRef<ReapMarks.Command> marks = kit.spawn(ReapMarks.create(ANN, new DiskAtThree(false, 2)));
    marks.tell(new StoreMark(7, 5, 0, owner.ref()));
    owner.expectNoMessage(Duration.ofMillis(100));
  }

  private record DiskAtThree(boolean isCompared, long ringEpoch) implements ReapMarks.Disk {
    @Override
    public Optional<ReapMark> store(ReapMark higher) {
      return Optional.of(higher.merge(new ReapMark(3, 3)));
    }
  }
}
