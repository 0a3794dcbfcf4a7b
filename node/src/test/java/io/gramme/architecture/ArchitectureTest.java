package io.gramme.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static com.tngtech.archunit.library.plantuml.rules.PlantUmlArchCondition.Configuration.consideringOnlyDependenciesInDiagram;
import static com.tngtech.archunit.library.plantuml.rules.PlantUmlArchCondition.adhereToPlantUmlDiagram;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.gramme.platform.wire.ControlMessage;
import io.gramme.platform.wire.WireMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.Behavior;

@AnalyzeClasses(packages = "io.gramme", importOptions = DoNotIncludeTests.class)
@ArchTag("cluster")
class ArchitectureTest {

  private static final Path DIAGRAM = diagramFile();

  /** The diagram in the docs defines the permitted dependencies. */
  @ArchTest
  static final ArchRule packagesDependOnlyAsInDiagram =
      classes().should(adhereToPlantUmlDiagram(DIAGRAM, consideringOnlyDependenciesInDiagram()));

  /** The rule above ignores a package that is not in the diagram. */
  @ArchTest
  static final ArchRule diagramContainsEveryPackage =
      classes()
          .should()
          .resideInAnyPackage(
              Pattern.compile("<<(.+?)>>")
                  .matcher(diagram())
                  .results()
                  .map(stereotype -> stereotype.group(1))
                  .toArray(String[]::new));

  @ArchTest
  static final ArchRule groupsHaveNoCycles =
      slices().matching("io.gramme.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("io.gramme.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyActorsAndAdaptersUsePekko =
      noClasses()
          .that(areNeitherActorsNorAdapters())
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.apache.pekko..");

  /** Pure code receives time and random numbers as arguments, so that tests can choose them. */
  @ArchTest
  static final ArchRule pureCodeUsesNoClockAndNoRandomNumbers =
      noClasses()
          .that(arePure())
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(Thread.class, ThreadLocalRandom.class);

  @ArchTest
  static final ArchRule messagesBetweenNodesAreRecords =
      classes()
          .that()
          .areAssignableTo(WireMessage.class)
          .or()
          .areAssignableTo(ControlMessage.class)
          .and()
          .areNotInterfaces()
          .should()
          .beRecords();

  @ArchTest
  static final ArchRule actorsAreFinalWithPrivateConstructors =
      classes()
          .that()
          .areAssignableTo(Behavior.class)
          .should()
          .haveModifier(JavaModifier.FINAL)
          .andShould()
          .haveOnlyPrivateConstructors();

  @ArchTest
  static final ArchRule everyCommandHasHandler =
      classes().that().areAssignableTo(Behavior.class).should(handleEveryNestedCommand());

  /** Maven finds the tests from the root of the project, and runs them in the module. */
  private static Path diagramFile() {
    Path file = Path.of("docs", "develop", "packages.puml");
    return Files.exists(file) ? file : Path.of("..").resolve(file);
  }

  private static String diagram() {
    try {
      return Files.readString(DIAGRAM);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Packages of the group {@code core} that contain only values and functions of their arguments.
   */
  private static final Set<String> PURE =
      Set.of("model", "codec", "machine", "causality", "ring", "quorum", "merkle", "patch");

  /** Pure types in other packages. */
  private static final Set<String> PURE_TYPES =
      Set.of(
          "AddressBook",
          "Bootstrap",
          "BucketCatalog",
          "BucketProperties",
          "SessionScheduler",
          "CoordinatorChoice",
          "ChangeBatch",
          "Finding",
          "Preparing",
          "Votes",
          "HintRules",
          "GossipMessage",
          "PeerTable",
          "ReadProgress",
          "RecordRules",
          "PeerAcceptance",
          "RequestPlanner",
          "RingState",
          "RingRules",
          "ReplicationProgress",
          "StagedChanges",
          "FallbackSelection");

  /** Parts of actors in their own files: refs, or code that performs the effects of a round. */
  private static final Set<String> PARTS_OF_ACTORS =
      Set.of(
          "AccessKeeper",
          "BucketKeeper",
          "CatalogRules",
          "CommandFormats",
          "Commits",
          "IdentityChecks",
          "RingJournal",
          "ReplyBatches",
          "Responder",
          "ReplicaRouter",
          "RequestScope",
          "Transport",
          "ActorTransport",
          "NodeRefs",
          "ReadCoordinator",
          "WriteCoordinator",
          "HintDelivery",
          "BufferPorts",
          "HintHost",
          "ActorHintHost",
          "RangeRepairEffects",
          "BuffersByTarget",
          "TargetHints",
          "RecordFetch",
          "Host",
          "ActorHost",
          "RunningReaps",
          "ReapRunner",
          "SharedMarks",
          "ScanRunner",
          "RunningSessions",
          "CleanupRunner",
          "TransferRunner",
          "Enrolments",
          "SearchFrames",
          "SessionRunner",
          "RangeRepairs",
          "PekkoCluster",
          "HeartbeatDetector",
          "SeedTasks");

  private static DescribedPredicate<JavaClass> arePure() {
    return describe(
        "are pure",
        type -> {
          String name = fileOf(type).getSimpleName();
          return PURE.stream().anyMatch(pure -> isIn(type, "core." + pure))
              || name.endsWith("Round")
              || name.endsWith("Plan")
              || PURE_TYPES.contains(name);
        });
  }

  /**
   * All types except actors, protocols, serializers, migrations, the wiring of a node, its threads,
   * and the packages that return responses of actors as futures.
   */
  private static DescribedPredicate<JavaClass> areNeitherActorsNorAdapters() {
    return describe(
        "are neither actors nor adapters",
        type -> {
          JavaClass file = fileOf(type);
          String name = file.getSimpleName();
          boolean isActorOrAdapter =
              file.isAssignableTo(Behavior.class)
                  || name.endsWith("Protocol")
                  || name.endsWith("Serializer")
                  || name.endsWith("Migration")
                  || PARTS_OF_ACTORS.contains(name)
                  || isIn(type, "node")
                  || isIn(type, "reactor")
                  || isIn(type, "service")
                      && !isIn(type, "service.overview.findings")
                      && !isIn(type, "service.backup.files");
          return !isActorOrAdapter;
        });
  }

  private static JavaClass fileOf(JavaClass type) {
    JavaClass file = type;
    while (file.getEnclosingClass().isPresent()) file = file.getEnclosingClass().get();
    return file;
  }

  /** Whether a type is in this package below {@code io.gramme}, or in one inside it. */
  private static boolean isIn(JavaClass type, String name) {
    return type.getName().startsWith("io.gramme." + name + ".");
  }

  private static ArchCondition<JavaClass> handleEveryNestedCommand() {
    return new ArchCondition<>(
        "have a method on<Name>(.., <Name>) for every record that implements its Command") {
      @Override
      public void check(JavaClass actor, ConditionEvents events) {
        Class<?>[] commands =
            Arrays.stream(actor.reflect().getDeclaredClasses())
                .filter(nested -> nested.getSimpleName().equals("Command"))
                .flatMap(command -> Arrays.stream(command.getPermittedSubclasses()))
                .toArray(Class<?>[]::new);
        for (Class<?> command : commands) {
          boolean isHandled =
              actor.getMethods().stream()
                  .anyMatch(method ->
                      method.getName().equals("on" + command.getSimpleName())
                          && method.getRawParameterTypes().stream()
                              .anyMatch(type -> type.isEquivalentTo(command)));
          events.add(
              new SimpleConditionEvent(
                  actor,
                  isHandled,
                  actor.getSimpleName()
                      + " handles "
                      + command.getSimpleName()
                      + ": "
                      + isHandled));
        }
      }
    };
  }
}
