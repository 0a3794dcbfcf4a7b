package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.WritePlan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CoordinatorChoiceTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final NodeId FAY = new NodeId("fay");
  private static final WritePlan PLAN =
      new WritePlan(
          Key.of("carts", "ann"),
          7,
          List.of(ANN, BOB, CAT),
          List.of(DAN, EVE),
          VersionVector.EMPTY,
          Value.text("milk"),
          List.of(),
          new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
          Durability.OS,
          0);
  private static final Set<NodeId> ALL = Set.of(ANN, BOB, CAT, DAN, EVE, FAY);

  @Test
  void prefersLocalPrimaryThenListOrder() {
    assertThat(choose(CAT, "", ALL)).containsExactly(CAT, ANN, BOB, DAN, EVE);
    assertThat(choose(ANN, "", ALL)).containsExactly(ANN, BOB, CAT, DAN, EVE);
  }

  @Test
  void givesAllCopiesOfIncrementThatRemovesItsNonceToOnePrimary() {
    WritePlan save = incrementRemoving("a1");

    for (NodeId origin : ALL) {
      assertThat(CoordinatorChoice.candidates(save, origin, "bob", ALL)).containsExactly(BOB);
      assertThat(CoordinatorChoice.candidates(save, origin, "", ALL)).containsExactly(ANN);
    }
    assertThat(CoordinatorChoice.candidates(save, CAT, "bob", Set.of(ANN, CAT, DAN))).isEmpty();
  }

  @Test
  void offersOtherCorrectedIncrementsToAllCandidates() {
    assertThat(CoordinatorChoice.candidates(incrementRemoving("gift"), CAT, "", ALL)).hasSize(5);
  }

  @Test
  void ordersPrimariesWhenLocalNodeIsNoReplica() {
    assertThat(choose(FAY, "", ALL)).containsExactly(ANN, BOB, CAT, DAN, EVE);
  }

  @Test
  void prefersPrimaryThatAnsweredReadFirst() {
    assertThat(choose(BOB, "cat", ALL)).startsWith(CAT, BOB, ANN);
    assertThat(choose(CAT, "ann", ALL)).startsWith(ANN, CAT, BOB);
    assertThat(choose(CAT, "cat", ALL)).startsWith(CAT, ANN, BOB);
  }

  @Test
  void ignoresFastestNodeWhenUnreachableOrNoPrimary() {
    assertThat(choose(ANN, "eve", ALL)).containsExactly(ANN, BOB, CAT, DAN, EVE);
    assertThat(choose(ANN, "bob", Set.of(CAT))).containsExactly(ANN, CAT);
  }

  /** Reads ask fallbacks in the same order, so they find the hints of writes. */
  @Test
  void ordersFallbacksAfterPrimaries() {
    assertThat(choose(EVE, "eve", ALL)).containsExactly(ANN, BOB, CAT, DAN, EVE);
    assertThat(choose(EVE, "", Set.of(DAN, EVE))).containsExactly(DAN, EVE);
  }

  @Test
  void prefersSameZoneAfterFastestAndLocalNode() {
    assertThat(chooseNear(FAY, "", Set.of(CAT), ALL)).containsExactly(CAT, ANN, BOB, DAN, EVE);
    assertThat(chooseNear(FAY, "", Set.of(BOB, CAT), ALL)).startsWith(BOB, CAT, ANN);
    assertThat(chooseNear(BOB, "", Set.of(BOB, CAT), ALL)).startsWith(BOB, CAT, ANN);
    assertThat(chooseNear(FAY, "ann", Set.of(CAT), ALL)).startsWith(ANN, CAT, BOB);
    assertThat(chooseNear(CAT, "bob", Set.of(ANN, CAT), ALL)).startsWith(BOB, CAT, ANN);
    assertThat(chooseNear(FAY, "", Set.of(CAT), Set.of(ANN, BOB))).containsExactly(ANN, BOB);
  }

  /** Reads ask the same fallbacks, whatever node coordinated the write. */
  @Test
  void keepsListOrderOfFallbacks() {
    assertThat(chooseNear(FAY, "", Set.of(EVE), ALL)).containsExactly(ANN, BOB, CAT, DAN, EVE);
  }

  @Test
  void excludesUnreachableNodes() {
    assertThat(choose(FAY, "", Set.of(FAY))).isEmpty();
    assertThat(choose(ANN, "", Set.of())).containsExactly(ANN);
    assertThat(choose(EVE, "", Set.of())).containsExactly(EVE);
  }

  private static List<NodeId> chooseNear(
      NodeId self, String fastest, Set<NodeId> near, Set<NodeId> reachable) {
    return CoordinatorChoice.candidates(PLAN, self, fastest, near, Reach.of(reachable));
  }

  private static List<NodeId> choose(NodeId self, String fastest, Set<NodeId> reachable) {
    return CoordinatorChoice.candidates(PLAN, self, fastest, reachable);
  }

  private static WritePlan incrementRemoving(String flag) {
    Set<Field> removed = Set.of(Field.of(Blob.utf8(flag), DataType.FLAG));
    Map<Field, Operation> tea =
        Map.of(Field.of(Blob.utf8("tea"), DataType.COUNTER), new Operation.Increment(2));
    return PLAN.identified(
        new WriteIdentity(new HybridTime(7), 0xa1, WriteIdentity.Attempt.CORRECTED),
        OperationFormat.encode(
            DataType.MAP, new Operation.UpdateMap(new TreeMap<>(tea), new TreeSet<>(removed))));
  }
}
