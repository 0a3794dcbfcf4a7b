package io.gramme.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.cluster.tls.CertificatePaths;
import io.gramme.core.model.Host;
import io.gramme.core.model.NodeId;
import io.gramme.storage.BootId;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.DirectoryLock;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCheckTest {

  @TempDir private Path root;

  @BeforeEach
  void giveDirectoryToAnn() throws IOException {
    new DirectoryIdentity(
            new NodeId("ann"), 1, 1, 1, true, false, new BootId("boot"), DiskFormat.SHARED)
        .writeTo(new DurableFile(root.resolve("identity")));
  }

  private DirectoryCheck as(String id) {
    return new DirectoryCheck(root, Optional.of(new NodeId(id)), false);
  }

  private static void assertProblem(Diagnosis diagnosis, String text) {
    assertThat(diagnosis.isGood()).isFalse();
    assertThat(diagnosis.text()).contains(text);
  }

  @Test
  void findsDirectoryOfAnotherNode() {
    assertThat(as("ann").diagnose().isGood()).isTrue();
    assertProblem(as("bob").diagnose(), "belongs to node 'ann'");
  }

  @Test
  void findsDamagedOrMissingIdentity() throws IOException {
    Files.writeString(root.resolve("identity"), "node=ann\n");
    assertProblem(as("ann").diagnose(), "is damaged");
    Files.delete(root.resolve("identity"));
    Files.createDirectory(root.resolve("db"));
    assertProblem(as("ann").diagnose(), "no file 'identity'");
  }

  @Test
  void findsBrokenLink() throws IOException {
    root = Files.createSymbolicLink(root.resolve("link"), root.resolve("unmounted"));
    assertProblem(as("ann").diagnose(), "Mount the disk");
  }

  @Test
  void findsLockUnlessNodeRuns() throws IOException {
    DirectoryLock lock = DirectoryLock.take(root);
    try (lock) {
      assertProblem(as("ann").diagnose(), "is in use by process");
      assertThat(new DirectoryCheck(root, Optional.empty(), true).diagnose().isGood()).isTrue();
    }
    assertThat(as("ann").diagnose().isGood()).isTrue();
  }

  @Test
  void findsCertificateWithAnotherIdOrAddress(@TempDir Path issued) {
    CommandRunner runner = new CommandRunner();
    runner.run("cert", "ca", "--dir", issued.toString());
    runner.run("cert", "node", "ann", "--address", "h1", "--dir", issued.toString());
    CertificatePaths files = CertificatePaths.in(issued.resolve("nodes/ann"));
    Host h1 = new Host("h1");
    assertThat(DoctorCommand.certificate(files, h1, as("ann")::mayHaveId).isGood()).isTrue();
    assertProblem(
        DoctorCommand.certificate(files, new Host("h2"), as("ann")::mayHaveId),
        "lacks the advertised address h2");
    DirectoryCheck withRandomId = new DirectoryCheck(root.resolve("new"), Optional.empty(), false);
    assertProblem(
        DoctorCommand.certificate(files, h1, withRandomId::mayHaveId), "gramme.node.id is ann");
  }
}
