package io.gramme.bench.micro;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import io.gramme.request.coordination.write.WriteEffect;
import io.gramme.request.coordination.write.WriteRound;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** The decisions of a whole request when all three replicas respond. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RoundsBench {

  private static final RecordRules RULES = new RecordRules(50, 50, 1 << 21);

  private final Set<NodeId> reachable = Set.copyOf(Samples.REPLICAS);
  private final Reach reach = Reach.of(reachable);
  private final Siblings found = Samples.written(1, VersionVector.EMPTY);
  private final Siblings same = Samples.written(1, VersionVector.EMPTY);
  private final ReadPlan read =
      new ReadPlan(
          Samples.key(1),
          7,
          Samples.REPLICAS,
          List.of(),
          List.of(new Need(Requirement.R, 2)),
          Samples.POLICY,
          true,
          false);
  private final WritePlan write =
      new WritePlan(
          Samples.key(1),
          7,
          Samples.REPLICAS,
          List.of(),
          VersionVector.EMPTY,
          Samples.KIBIBYTE,
          List.of(new Need(Requirement.W, 2)),
          Samples.POLICY,
          Durability.OS,
          0);

  /** R=2 of 3, with the third response after the result. */
  @Benchmark
  public ReadRound reads(Blackhole effects) {
    Step<ReadRound, ReadEffect> step = ReadRound.begin(read, reachable);
    effects.consume(step.effects());
    for (NodeId node : Samples.REPLICAS) {
      step = step.next().onAnswer(node, node == Samples.REPLICAS.get(0) ? found : same, true);
      effects.consume(step.effects());
    }
    return step.next();
  }

  /** W=2 of 3, with the third acknowledgement after the result. */
  @Benchmark
  public WriteRound writes(Blackhole effects) {
    NodeId self = Samples.REPLICAS.get(0);
    Step<WriteRound, WriteEffect> step = WriteRound.begin(write, self, RULES, List.of(self));
    effects.consume(step.effects());
    step = step.next().onVersionCreated(found, reach);
    effects.consume(step.effects());
    for (NodeId node : Samples.REPLICAS.subList(1, 3)) {
      step = step.next().onStored(node);
      effects.consume(step.effects());
    }
    return step.next();
  }
}
