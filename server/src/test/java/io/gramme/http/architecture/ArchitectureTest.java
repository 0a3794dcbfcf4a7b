package io.gramme.http.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of the modules {@code api} and {@code server}, and of the three ports. */
@AnalyzeClasses(
    packages = {
      "io.gramme.api",
      "io.gramme.pb",
      "io.gramme.redis",
      "io.gramme.http",
      "io.gramme.process"
    },
    importOptions = ArchitectureTest.WithoutTests.class)
@ArchTag("cluster")
@Tag("cluster")
class ArchitectureTest {

  /** The fixtures of the ports come in test jars. */
  static final class WithoutTests implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return new DoNotIncludeTests().includes(location) && !location.contains("-tests.jar");
    }
  }

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().matching("io.gramme.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noPortKnowsTheProcess =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gramme.process..", "io.gramme.http.app")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.gramme.process..", "io.gramme.http.app");

  @ArchTest
  static final ArchRule onlyItsPortAndTheProcessKnowHttp =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gramme.http..", "io.gramme.process..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.gramme.http..", "org.apache.pekko.http..", "java.net.http..");

  /** The process starts all ports. What they share is in {@code api}. */
  @ArchTest
  static final ArchRule onlyItsPortAndTheProcessKnowProtocolBuffers =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gramme.pb..", "io.gramme.process..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.gramme.pb..", "com.google.protobuf..");

  @ArchTest
  static final ArchRule onlyItsPortAndTheProcessKnowRedis =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gramme.redis..", "io.gramme.process..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gramme.redis..");

  /** They run inside a consensus round, and can run there several times. */
  @ArchTest
  static final ArchRule redisCommandsArePure =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.gramme.redis.resp..",
              "io.gramme.redis.command..",
              "io.gramme.redis.script..",
              "io.gramme.redis.change..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.gramme.api..",
              "io.gramme.service..",
              "org.apache.pekko..",
              "java.time..",
              "java.net..",
              "java.nio.file..");

  /** The rules of all ports are plain Java. */
  @ArchTest
  static final ArchRule sharedRulesDoNotKnowPekko =
      noClasses()
          .that()
          .resideInAPackage("io.gramme.api..")
          .and()
          .resideOutsideOfPackages(
              "io.gramme.api", "io.gramme.api.socket", "io.gramme.api.connection")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.pekko..");

  /**
   * The ports use only the services of the node, and the types in their signatures. The requests to
   * peers implement interfaces of the node's inner packages.
   */
  @ArchTest
  static final ArchRule whatLiesBehindTheServicesIsNotTouched =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gramme.process..", "io.gramme.http.probe..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.gramme.storage..",
              "io.gramme.service.backup.files..",
              "io.gramme.replica.vnode..",
              "io.gramme.cluster.liveness..",
              "io.gramme.cluster.ringstate..",
              "io.gramme.core.ring..",
              "io.gramme.replica.hints..",
              "io.gramme.repair.antientropy..",
              "io.gramme.repair.enrolment..",
              "io.gramme.core.merkle..",
              "io.gramme.platform.wire..",
              "org.iq80..",
              "org.fusesource..");

  /** In the inner packages, requests and responses are plain values. */
  @ArchTest
  static final ArchRule onlyTheOutermostPackageKnowsPekko =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.gramme.http.exchange..",
              "io.gramme.http.object..",
              "io.gramme.http.bucket..",
              "io.gramme.http.query..",
              "io.gramme.http.system..",
              "io.gramme.http.metrics..",
              "io.gramme.http.route..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.pekko..");

  /** This is the only module with rules whose class path has the command line. */
  @Test
  void packagesOfCommandLineFormNoCycle() {
    packagesFormNoCycle.check(
        new ClassFileImporter()
            .withImportOption(new WithoutTests())
            .importPackages("io.gramme.cli"));
  }

  /**
   * All uses of Pekko's internals in these modules and in {@code node}. Each can break with an
   * upgrade of Pekko, so the list only shrinks. ARCHITECTURE gives the reasons.
   */
  @Test
  void onlyListedClassesUseInternalsOfPekko() {
    JavaClasses all =
        new ClassFileImporter().withImportOption(new WithoutTests()).importPackages("io.gramme");
    assertThat(PekkoInternals.usedBy(all))
        .containsExactly(
            "ControlMessageSerializer: JacksonCborSerializer",
            "LevelJournal: LeveldbJournal",
            "NetworkFaults: RemoteActorRefProvider",
            "NetworkFaults: RemoteTransport",
            "PekkoCluster: Cluster.clusterCore",
            "PekkoCluster: InternalClusterAction",
            "SelectorExecutor: SerializedSuspendableExecutionContext",
            "SocketLogic: ChannelRegistration",
            "SocketLogic: ChannelRegistry",
            "SocketLogic: SelectionHandler",
            "Sockets: ActorSystem.actorSelection",
            "Sockets: ChannelRegistry",
            "Sockets: SelectionHandler",
            "SyncedSnapshotStore: LocalSnapshotStore",
            "TransportDeadline: ActorSystem.actorSelection",
            "VnodeExecutor: Mailbox");
  }
}
