package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.engine.DirectoryRefusedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class NewIdTest {

  @Test
  void nodeTakesIdOfItsSettingsUntilItHasRing(@TempDir Path data) throws Exception {
    WholeNode.withoutRing(data, "gramme.node.id = \"\"").stop();
    WholeNode.start(data, "gramme.node.id = ann").stop();
    assertThatThrownBy(() -> WholeNode.withoutRing(data, "gramme.node.id = bob").stop())
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("belongs to node 'ann'");
  }
}
