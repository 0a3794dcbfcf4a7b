package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A disk in memory, whose state a test sets. */
final class MemoryDisk implements OwnDisk {

  private ReapMark mark;
  private String setAside = "";
  private int requests;
  private boolean isServing;
  private boolean isParticipant = true;
  private boolean isUsed;
  private List<List<NodeId>> primaries = List.of();
  private Set<Integer> needed = Set.of();
  private boolean isCurrentByTime;
  private boolean isUnjudgedBackup;
  private boolean isIncompleteBackup;
  private int restarts;
  private int warnings;

  MemoryDisk(ReapMark mark) {
    this.mark = mark;
    place(new NodeId("ann"), new NodeId("bob"), new NodeId("cat"));
  }

  /** Begins the next start with this disk. */
  void restart() {
    isServing = false;
  }

  void becomeRestored() {
    isUnjudgedBackup = true;
  }

  void becomeIncomplete() {
    isIncompleteBackup = true;
  }

  /** The number of restarts that keep the data. */
  int restarts() {
    return restarts;
  }

  void becomeCurrentByTime() {
    isCurrentByTime = true;
  }

  /** The number of reports that outdated data stays. */
  int warnings() {
    return warnings;
  }

  void takePart(boolean now) {
    isParticipant = now;
  }

  boolean isUsed() {
    return isUsed;
  }

  /** Partition {@code i} has the member {@code i} and the two that follow it. */
  void place(NodeId... members) {
    primaries =
        IntStream.range(0, members.length)
            .mapToObj(i ->
                IntStream.range(i, i + 3).mapToObj(at -> members[at % members.length]).toList())
            .toList();
  }

  /** The partitions that stay when the data is set aside. */
  Set<Integer> needed() {
    return needed;
  }

  /** The reason to set the data aside; empty if there is none. */
  String setAsideReason() {
    return setAside;
  }

  /** The number of requests to set the data aside. */
  int requests() {
    return requests;
  }

  boolean isServing() {
    return isServing;
  }

  @Override
  public ReapMark mark() {
    return mark;
  }

  @Override
  public boolean isEmptied() {
    return false;
  }

  @Override
  public boolean hasUnrepairedOutdatedData() {
    return warnings > 0;
  }

  @Override
  public boolean isIncompleteBackup() {
    return isIncompleteBackup;
  }

  @Override
  public boolean isUnjudgedBackup() {
    return isUnjudgedBackup;
  }

  @Override
  public void onBackupJudged() {
    isUnjudgedBackup = false;
  }

  @Override
  public void restartAsOutdated(long agreed) {
    follow(new ReapMark(0, agreed));
    restarts++;
    restart();
  }

  @Override
  public boolean isCurrentByTime() {
    return isCurrentByTime;
  }

  @Override
  public List<List<NodeId>> primaries() {
    return primaries;
  }

  @Override
  public void rememberUse() {
    isUsed = true;
  }

  @Override
  public void forgetUse() {
    isUsed = false;
  }

  @Override
  public void hold() {
    isServing = false;
  }

  @Override
  public void reportOutdated() {
    warnings++;
  }

  @Override
  public boolean isParticipant() {
    return isParticipant;
  }

  @Override
  public void serve() {
    isServing = true;
  }

  @Override
  public void follow(ReapMark higher) {
    mark = mark.merge(higher);
  }

  @Override
  public void setAside(String reason, long agreed, Set<Integer> needed) {
    this.needed = needed;
    setAside = reason;
    requests++;
  }
}
