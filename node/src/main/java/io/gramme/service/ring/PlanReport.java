package io.gramme.service.ring;

import io.gramme.ring.plan.Balance;
import io.gramme.ring.plan.Change;
import io.gramme.ring.plan.MembershipPlan;
import io.gramme.ring.plan.Move;
import io.gramme.ring.plan.PlanProblem;
import io.gramme.service.status.RingReport;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON tree of a membership plan, for operators. */
record PlanReport(MembershipPlan plan) {

  /** The plan with its moves, balance and problems. */
  SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("plan", plan.id().hex());
    tree.put("epoch", plan.target().epoch());
    tree.put("changes", plan.staged().stream().map(Change::toString).toList());
    tree.put("moves", plan.moves().stream().map(PlanReport::move).toList());
    tree.put("bytes", plan.bytes());
    tree.put("nodes", plan.balances().stream().map(PlanReport::balance).toList());
    tree.put("eta_seconds", plan.etaSeconds());
    tree.put("violations", RingReport.avoidable(plan.violations()));
    tree.put("refusals", plan.problems().stream().map(PlanProblem::toString).toList());
    tree.put("risks", plan.risks());
    tree.put("warnings", plan.warnings());
    return tree;
  }

  private static SortedMap<String, Object> move(Move move) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("partition", move.partition());
    tree.put("from", move.from().value());
    tree.put("to", move.to().value());
    tree.put("bytes", move.bytes());
    return tree;
  }

  private static SortedMap<String, Object> balance(Balance balance) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("id", balance.node().value());
    tree.put("partitions", balance.ownedBefore());
    tree.put("ideal", RingReport.rounded(balance.idealBefore()));
    tree.put("partitions_after", balance.ownedAfter());
    tree.put("ideal_after", RingReport.rounded(balance.idealAfter()));
    tree.put("bytes_in", balance.bytesIn());
    tree.put("bytes_out", balance.bytesOut());
    return tree;
  }
}
