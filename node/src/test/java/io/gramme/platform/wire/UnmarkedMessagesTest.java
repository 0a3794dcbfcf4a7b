package io.gramme.platform.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Finds messages without a serializer. A message to another node implements {@link WireMessage} or
 * {@link ControlMessage}, and the tests of those serialize it.
 */
@Tag("cluster")
class UnmarkedMessagesTest {

  private static final JavaClasses CLASSES =
      new ClassFileImporter().withImportOption(new DoNotIncludeTests()).importPackages("io.gramme");

  /** Messages that stay inside a node: a protocol, then their names. */
  private static final String STAY =
      """
      AccessKeeper: Change
      Admission: Ask ChangeBounds Observe
      AntiEntropy: BucketsChanged Compare PeersChanged RingChanged
      BucketKeeper: Change Create Mark Reset
      BundleProtocol: PerformPart
      CatalogKeeper: HorizonDue PeersChanged RingCreated RingKnown RingMissing
      Coordinators: ChangeLimits PeersChanged Read Run Stop Write
      FeedCoordinator: CreatePage FindLogEnds
      HintBuffers: Asked DamageFound PeersChanged PendingRepairFound RingChanged
      HintBuffers: TargetCounted TickDue
      HintProtocol: CreateHintedVersion RequireRepair
      MaintenanceProtocol: BuildFields BuildIndexes Expire FindTombstones ScrubEntries
      QueryCoordinator: CancelPage CreatePage
      QueryProtocol: FindKeys
      RingGossip: Broadcast PeersAnswered PeersChanged RingHostsFound RingStateChanged
      RingGossip: SeedRingChanged SeedStatusChanged
      RingKeeper: MergeDelta PeersChanged
      RingProtocol: Adopt Clear Commit CreateRing GetPlan GetRingSnapshot MeetMember PublishProgress Stage StageNewcomer
      TransferProtocol: CleanUpRecords
      Transfers: ChangeLimit Pause PeersChanged Resume RingChanged
      VnodeProtocol: CreateVersion
      VoteProtocol: Enrol
      """;

  @Test
  void messagesBetweenNodesHaveSerializer() {
    Set<Class<?>> protocols =
        Stream.of(messagesOfNamedActors(), replies(), interfacesOfMarked())
            .flatMap(some -> some)
            .collect(Collectors.toSet());
    Set<String> unmarked =
        CLASSES.stream()
            .filter(type -> type.isRecord() && !type.getModifiers().contains(JavaModifier.PRIVATE))
            .filter(type -> protocols.stream().anyMatch(type::isAssignableTo))
            .filter(type -> !isMarked(type))
            .map(type -> type.getName().replaceFirst(".*\\.", "").replace('$', '.'))
            .collect(Collectors.toSet());
    assertThat(unmarked)
        .as("messages without a serializer; list those that stay inside a node")
        .isEqualTo(STAY.lines().flatMap(UnmarkedMessagesTest::names).collect(Collectors.toSet()));
  }

  private static Stream<String> names(String line) {
    String[] message = line.split(":? ");
    return Arrays.stream(message).skip(1).map(name -> message[0] + "." + name);
  }

  private static boolean isMarked(JavaClass type) {
    return type.isAssignableTo(WireMessage.class) || type.isAssignableTo(ControlMessage.class);
  }

  /** The commands of actors that other nodes reach by path. */
  private static Stream<Class<?>> messagesOfNamedActors() {
    return CLASSES.stream()
        .filter(type -> type.tryGetField("PATH").isPresent())
        .flatMap(type -> Stream.concat(nestedCommand(type), received(type)));
  }

  private static Stream<Class<?>> nestedCommand(JavaClass actor) {
    return Arrays.stream(actor.reflect().getDeclaredClasses())
        .filter(nested -> nested.getSimpleName().equals("Command"));
  }

  private static Stream<Class<?>> received(JavaClass actor) {
    return Arrays.stream(actor.reflect().getMethods())
        .filter(method -> method.getName().equals("create"))
        .<Class<?>>map(method -> argument(method.getGenericReturnType()))
        .filter(message -> message != Object.class);
  }

  /** The messages that senders of marked messages receive as replies. */
  private static Stream<Class<?>> replies() {
    return CLASSES.stream()
        .filter(type -> type.isRecord() && isMarked(type))
        .flatMap(type -> Arrays.stream(type.reflect().getRecordComponents()))
        .filter(component -> component.getType() == ActorRef.class)
        .map(RecordComponent::getGenericType)
        .map(UnmarkedMessagesTest::argument);
  }

  /** The protocols of marked messages. */
  private static Stream<Class<?>> interfacesOfMarked() {
    return CLASSES.stream()
        .filter(type -> type.isRecord() && isMarked(type))
        .flatMap(type -> type.getRawInterfaces().stream())
        .filter(type -> !isMarked(type))
        .map(JavaClass::reflect);
  }

  private static Class<?> argument(Type type) {
    return (Class<?>) ((ParameterizedType) type).getActualTypeArguments()[0];
  }
}
