package io.gramme.overview;

import io.gramme.model.PrintableText;
import io.gramme.overview.Problem.Severity;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the members at which requests fail. Members with the same cause share a problem. */
record FailureFindings(ClusterState cluster) {

  /** The time after the last failure at which the problem ends. */
  static final Duration QUIET = Duration.ofSeconds(15);

  /** Fewer failures in a minute are no problem. */
  private static final int MIN_FAILED = 3;

  /** A small share is a problem if it lasts: all requests for one bucket can fail. */
  private static final int MIN_SECONDS = 5;

  private static final int PERCENT = 100;

  private record Repair(String cause, String advice, String command) {}

  List<Problem> problems() {
    return cluster.members().stream()
        .filter(FailureFindings::isFailing)
        .collect(
            Collectors.groupingBy(
                it -> failures(it).text("cause"), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(this::problem)
        .toList();
  }

  private static Report failures(MemberState member) {
    return member.report().part("failures");
  }

  private static boolean isFailing(MemberState member) {
    Report failures = failures(member);
    return failures.number("failed") >= MIN_FAILED
        && failures.number("last_age_millis") < QUIET.toMillis()
        && (isFrequent(member) || failures.number("seconds") >= MIN_SECONDS);
  }

  /** Whether at least one request in a hundred fails. */
  private static boolean isFrequent(MemberState member) {
    return failures(member).number("failed") * PERCENT >= failures(member).number("requests");
  }

  private Problem problem(List<MemberState> members) {
    List<String> ids = members.stream().map(MemberState::id).toList();
    Repair repair = repair(members.get(0));
    return new Problem(
        members.stream().anyMatch(FailureFindings::isFrequent)
            ? Severity.CRITICAL
            : Severity.WARNING,
        "requests_failing",
        ids,
        0,
        "Requests fail at " + Names.first(ids) + ": " + repair.cause() + ".",
        effect(members),
        repair.advice(),
        repair.command());
  }

  private static String effect(List<MemberState> members) {
    long failed = members.stream().mapToLong(it -> failures(it).number("failed")).sum();
    long requests = members.stream().mapToLong(it -> failures(it).number("requests")).sum();
    List<String> buckets =
        members.stream()
            .map(it -> PrintableText.of(failures(it).text("bucket")))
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
  private Repair repair(MemberState member) {
    CommandLine line = cluster.commandLine();
    return switch (failures(member).text("cause")) {
      case "quorum" ->
          new Repair(
              "too few replicas respond or store the write",
              "Start missing members, and repair their disks and the network. Or let the clients use"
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
              member.installation().restart());
    };
  }
}
