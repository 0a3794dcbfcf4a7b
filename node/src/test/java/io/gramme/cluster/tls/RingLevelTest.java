package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.documents.TlsStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RingLevelTest {

  private static final RingLevel SPEAK = new RingLevel(NodeLevel.SPEAK, 7);

  @TempDir Path root;

  @Test
  void laterChangeIsGreater() {
    assertThat(SPEAK.changed(NodeLevel.ACCEPT)).isGreaterThan(SPEAK);
  }

  @Test
  void stricterOneOfConcurrentChangesIsGreater() {
    assertThat(SPEAK.changed(NodeLevel.REQUIRE)).isGreaterThan(SPEAK.changed(NodeLevel.ACCEPT));
  }

  @Test
  void newNodeEncryptsAndMembersIgnoreItsLevel() throws IOException {
    RingLevel created = new RingLevelFile(root).read();
    Files.createDirectory(root.resolve("journal"));
    RingLevel ofMember = new RingLevelFile(root).read();
    assertThat(created.level()).isEqualTo(NodeLevel.SPEAK);
    assertThat(ofMember.level()).isEqualTo(NodeLevel.ACCEPT);
    assertThat(ofMember).isGreaterThan(created);
  }

  @Test
  void fileContainsStoredLevel() {
    new RingLevelFile(root).write(SPEAK);
    assertThat(new RingLevelFile(root).read()).isEqualTo(SPEAK);
  }

  @Test
  void encryptsWhenFileIsDamaged() throws IOException {
    Files.writeString(root.resolve("tls-level"), "spea");
    assertThat(new RingLevelFile(root).read().level()).isEqualTo(NodeLevel.SPEAK);
  }

  @Test
  void reportIsReadAsWritten() {
    TlsReport report =
        new TlsReport(
            SPEAK,
            "gramme:node:ann",
            Instant.parse("2027-12-23T10:00:00Z"),
            1,
            2,
            Optional.empty(),
            false);
    assertThat(TlsReport.of(report.document())).contains(report);
    TlsStatus.Certificate valid = report.document().certificate();
    assertThat(
            TlsReport.of(
                new TlsStatus("loud", "1", valid, 1, 2, Optional.empty(), Optional.empty())))
        .isEmpty();
    TlsStatus.Certificate invalid = new TlsStatus.Certificate(valid.name(), "soon");
    assertThat(
            TlsReport.of(
                new TlsStatus("speak", "1", invalid, 1, 2, Optional.empty(), Optional.empty())))
        .isEmpty();
  }
}
