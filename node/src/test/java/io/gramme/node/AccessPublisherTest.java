package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessPublisherTest {

  private static final AccessCatalog ENFORCED =
      new AccessCatalog(new SecurityLevels(ClientLevel.REQUIRE, AccessLevel.ENFORCE), 7, Map.of());

  @TempDir private Path data;
  private LevelFile file;
  private final NodeView view = TestViews.create();

  @BeforeEach
  void createFile() {
    file = LevelFile.in(data);
  }

  private AccessPublisher start() {
    return new AccessPublisher(view, file, () -> {}, Runnable::run);
  }

  @Test
  void ringWithoutProtectionHasNoFile() {
    start().published(AccessCatalog.EMPTY);
    assertThat(view.isAccessKnown()).isTrue();
    assertThat(file.path()).doesNotExist();
  }

  @Test
  void lastLevelsApplyBeforeJournalIsRead() {
    start().published(ENFORCED);
    start();
    assertThat(view.access()).isEqualTo(ENFORCED);
    assertThat(view.isAccessKnown()).isFalse();
  }

  @Test
  void damagedJournalDoesNotLowerLevels() {
    start().published(ENFORCED);
    AccessPublisher publisher = start();
    publisher.published(AccessCatalog.EMPTY);
    assertThat(view.access().levels()).isEqualTo(ENFORCED.levels());
    publisher.published(new AccessCatalog(SecurityLevels.NONE, 8, Map.of()));
    assertThat(view.access().levels()).isEqualTo(SecurityLevels.NONE);
    start();
    assertThat(view.access().levels()).isEqualTo(SecurityLevels.NONE);
  }

  @Test
  void damagedFileRejectsRequestsUntilJournalIsRead() throws IOException {
    start().published(ENFORCED);
    Files.writeString(file.path(), "damaged");
    AccessPublisher publisher = start();
    assertThat(view.access().levels().access()).isEqualTo(AccessLevel.ENFORCE);
    publisher.published(AccessCatalog.EMPTY);
    assertThat(view.access()).isEqualTo(AccessCatalog.EMPTY);
  }
}
