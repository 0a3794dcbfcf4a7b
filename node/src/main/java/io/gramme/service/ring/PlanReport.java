package io.gramme.service.ring;

import io.gramme.core.ring.plan.Balance;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.Move;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.Plan;
import io.gramme.service.status.RingReport;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a membership plan for operators.
 *
 * @param firstRisk a risk of a forced commit that precedes those of the problems
 */
record PlanReport(MembershipPlan plan, Optional<String> firstRisk) {

  /** The plan with its moves, balance and problems. */
  Plan document() {
    return new Plan(
        plan.id().hex(),
        plan.target().epoch(),
        plan.staged().stream().map(Change::toString).toList(),
        plan.moves().stream().map(PlanReport::move).toList(),
        plan.bytes(),
        plan.balances().stream().map(PlanReport::balance).toList(),
        plan.etaSeconds(),
        RingReport.avoidable(plan.violations()),
        plan.problems().stream().map(PlanProblem::toString).toList(),
        Stream.concat(firstRisk.stream(), plan.risks().stream()).distinct().toList(),
        plan.warnings());
  }

  private static Plan.Move move(Move move) {
    return new Plan.Move(move.partition(), move.from().value(), move.to().value(), move.bytes());
  }

  private static Plan.Balance balance(Balance balance) {
    return new Plan.Balance(
        balance.node().value(),
        balance.ownedBefore(),
        RingReport.rounded(balance.idealBefore()),
        balance.ownedAfter(),
        RingReport.rounded(balance.idealAfter()),
        balance.bytesIn(),
        balance.bytesOut());
  }
}
