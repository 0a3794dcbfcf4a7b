package io.gramme.service.overview.findings;

import io.gramme.core.model.PrintableText;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.RequestFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the members at which requests fail. Members with the same cause share a problem. */
record FailureFindings(ClusterState cluster) {

  private record Failing(MemberState member, RequestFailures failures) {}

  private record Repair(String cause, String advice, String command) {}

  List<Problem> problems(Predicate<String> causes) {
    Map<String, List<Failing>> byCause = new TreeMap<>();
    for (MemberState member : cluster.members())
      member
          .report()
          .failures()
          .filter(it -> it.isProblem() && causes.test(it.cause()))
          .ifPresent(it ->
              byCause
                  .computeIfAbsent(it.cause(), any -> new ArrayList<>())
                  .add(new Failing(member, it)));
    return byCause.values().stream().map(this::problem).toList();
  }

  private Problem problem(List<Failing> members) {
    List<String> ids = members.stream().map(each -> each.member().id()).toList();
    List<RequestFailures> failures = members.stream().map(Failing::failures).toList();
    Repair repair = repair(members.get(0).member(), failures.get(0).cause());
    return new Problem(
        failures.stream().anyMatch(RequestFailures::isFrequent)
            ? Severity.CRITICAL
            : Severity.WARNING,
        "requests_failing",
        ids,
        0,
        "Requests fail at " + Names.first(ids) + ": " + repair.cause() + ".",
        effect(failures),
        repair.advice(),
        repair.command());
  }

  private static String effect(List<RequestFailures> failures) {
    long failed = failures.stream().mapToLong(RequestFailures::failed).sum();
    long requests = failures.stream().mapToLong(RequestFailures::requests).sum();
    List<String> buckets =
        failures.stream()
            .map(each -> PrintableText.of(each.bucket()))
            .filter(name -> !name.isEmpty())
            .distinct()
            .map(name -> "bucket " + name)
            .toList();
    return "In the last minute, clients sent "
        + new Count(requests, "request")
        + " and received "
        + new Count(failed, "error")
        + (buckets.isEmpty() ? "." : ", the latest in " + Names.first(buckets) + ".");
  }

  /** A later version can report further causes. */
  private Repair repair(MemberState member, String cause) {
    CommandLine line = cluster.commandLine();
    return switch (cause) {
      case "quorum" ->
          new Repair(
              "too few replicas respond or store the write",
              "Bring back missing members, and repair their disks and the network. Or let the clients use"
                  + " lower quorums. Show the members that this one reaches:",
              line.commandAt(member, "members"));
      case "timeout" ->
          new Repair(
              "replicas do not respond in time",
              "Repair what the requests wait for, or give them a longer timeout. Show the waits:",
              line.commandAt(member, "slow"));
      case "overload" ->
          new Repair(
              "a limit of the node is reached",
              "The responses name the limit. Slow down the clients, add a member, or raise the"
                  + " limit. Show where requests wait:",
              line.commandAt(member, "slow"));
      case "disk" ->
          new Repair(
              "the disk of a replica is full, damaged or rejects writes",
              "Repair the disk, or free space on it. Show the state of each member:",
              line.command("status --cluster"));
      case "not_ready" ->
          new Repair(
              "the node was not ready",
              "Send the requests to other members. Show the reason:",
              line.commandAt(member, "status"));
      default ->
          new Repair(
              "the node has an internal error",
              "The log on " + member.host() + " has the error. Report it, and restart the node:",
              line.restart(member));
    };
  }
}
