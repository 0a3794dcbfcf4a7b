package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Feature;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ann is in a ring with bob. */
class FormatSwitchTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Duration GRACE = Duration.ofHours(1);
  private static final FormatVersions RELEASED = FormatVersions.OURS.without(Feature.FORMAT_6);

  @TempDir Path root;
  private DataDirectory directory;
  private NodeView view;
  private FormatSwitch format;

  @BeforeEach
  void start() {
    directory = MemoryVnodes.open(root, ANN);
    view = TestViews.beforeFormat6();
    format = new FormatSwitch(directory, view, GRACE);
    view.publishSelf(answer(ANN, FormatVersions.OURS));
  }

  @AfterEach
  void stop() {
    directory.close();
  }

  @Test
  void storesFormatForGoodWhenAllMembersSupportIt() throws IOException {
    view.publishState(RingState.BLANK);
    format.check();
    probe(RELEASED);
    assertThat(view.writesFormat6()).isFalse();
    assertThat(Files.readString(root.resolve("identity"))).startsWith("format=5\n");

    probe(FormatVersions.OURS);
    assertThat(Files.readString(root.resolve("identity"))).startsWith("format=6\n");
    restart();
    assertThat(view.formats().wire()).isEqualTo(6);
    assertThat(format.get()).contains(HybridTime.ZERO);
  }

  @Test
  void offersFormatAfterUpgradeOnlyWhenAllOwnReplicasVote() {
    view.reports().publishWithoutVote(Set.of(1));
    probe(FormatVersions.OURS);
    assertThat(view.formats()).isEqualTo(RELEASED);

    view.reports().publishWithoutVote(Set.of());
    format.check();
    assertThat(view.writesFormat6()).isTrue();
  }

  @Test
  void followsMemberThatHasSwitched() {
    probe(FormatVersions.OURS.inLatestFormat());
    assertThat(view.writesFormat6()).isTrue();
  }

  @Test
  void firstHorizonCoversConfirmationsOfThisStart() {
    assertThat(format.coverConfirmation()).isTrue();
    assertSwitchesWithHorizonOfGrace();
    assertThat(format.coverConfirmation()).isFalse();
  }

  @Test
  void firstHorizonCoversEarlierStartsAndStays() {
    restart();
    assertSwitchesWithHorizonOfGrace();
    HybridTime first = format.get().orElseThrow();
    restart();
    assertThat(format.get()).contains(first);
  }

  private void assertSwitchesWithHorizonOfGrace() {
    long before = view.nowMillis() - GRACE.toMillis();
    assertThat(format.follow()).isTrue();
    assertThat(format.get().orElseThrow().millis())
        .isBetween(before, view.nowMillis() - GRACE.toMillis());
  }

  private void restart() {
    stop();
    start();
  }

  private void probe(FormatVersions ofBob) {
    view.publishRing(Ring.of(RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 8, 3)));
    view.publishProbeAnswers(new TreeMap<>(Map.of(BOB, answer(BOB, ofBob))));
    format.check();
  }

  private static ProbeAnswer answer(NodeId id, FormatVersions formats) {
    return new ProbeAnswer(
        id,
        1,
        "",
        "",
        0,
        "",
        "",
        1,
        RingIdentity.NONE,
        formats,
        "",
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }
}
