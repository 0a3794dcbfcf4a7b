package io.gramme.cli.golden;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.BackupState;
import io.gramme.documents.ChangedUser;
import io.gramme.documents.Confirmation;
import io.gramme.documents.Consistency;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Plan;
import io.gramme.documents.ReachedPorts;
import io.gramme.documents.Rejection;
import io.gramme.documents.Reload;
import io.gramme.documents.Replica;
import io.gramme.documents.RingCommitted;
import io.gramme.documents.RingCreated;
import io.gramme.documents.RingExchange;
import io.gramme.documents.RingStatus;
import io.gramme.documents.SecurityStatus;
import io.gramme.documents.SlowList;
import io.gramme.documents.StagedList;
import io.gramme.documents.TransferStatus;
import io.gramme.documents.UserList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class GoldenDocumentsTest {

  private static Stream<Arguments> documents() {
    return Stream.of(
        arguments("admin-ring", RingStatus.class),
        arguments("admin-members", MemberStatus.class),
        arguments("admin-ring-changes", StagedList.class),
        arguments("admin-plan", Plan.class),
        arguments("admin-transfers", TransferStatus.class),
        arguments("admin-hints", HintStatus.class),
        arguments("admin-anti-entropy", AntiEntropyStatus.class),
        arguments("admin-backups", BackupState.class),
        arguments("admin-slow", SlowList.class),
        arguments("admin-consistency", Consistency.class),
        arguments("admin-security", SecurityStatus.class),
        arguments("admin-users", UserList.class),
        arguments("admin-connect-back", ReachedPorts.class),
        arguments("internal-self", NodeSelf.class),
        arguments("internal-ring", RingExchange.class),
        arguments("post-admin-ring-create", RingCreated.class),
        arguments("post-admin-ring-changes", Confirmation.class),
        arguments("post-admin-ring-commit", RingCommitted.class),
        arguments("post-admin-ring-commit.409", Rejection.class),
        arguments("post-admin-transfers-pause", Confirmation.class),
        arguments("post-admin-reload", Reload.class),
        arguments("post-admin-security", SecurityStatus.class),
        arguments("post-admin-users", ChangedUser.class),
        arguments("post-admin-grants", ChangedUser.class));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void writesTheSameJson(String name, Class<? extends Record> type) {
    for (GoldenFile file : GoldenFile.all(name)) {
      // A node without a ring has no record for /admin/ring.
      if (!file.tree().isEmpty()) file.assertKeptBy(type);
    }
  }

  @Test
  void writesTheSameReplica() {
    for (GoldenFile file : GoldenFile.all("internal-replica")) {
      if (file.tree().has("refused")) file.assertKeptBy(Replica.NoRing.class);
      else file.assertKeptBy(Replica.Content.class);
    }
  }
}
