package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.MemberSettings;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.UnusedSetting;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeReportTest {

  private static final Member IN_RING = new Member(new NodeId("ann"), 200, "east");

  @Test
  void reportsOnlyOwnSettingsThatDifferFromRing() {
    assertThat(unused(100, false, "")).as("commands have changed the ring").isEmpty();
    assertThat(unused(200, true, "east")).isEmpty();
    assertThat(unused(100, true, "west"))
        .containsExactly(
            new UnusedSetting("zone", "west", "east"), new UnusedSetting("capacity", "100", "200"));
  }

  private static List<UnusedSetting> unused(int capacity, boolean isOwn, String zone) {
    return NodeReport.unusedSettings(
        new MemberSettings("ann:8098", List.of(), capacity, isOwn, zone), IN_RING);
  }
}
