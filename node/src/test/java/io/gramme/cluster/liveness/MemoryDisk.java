package io.gramme.cluster.liveness;

import io.gramme.core.model.ReapMark;

/** A disk in memory, whose state a test sets. */
final class MemoryDisk implements OwnDisk {

  private ReapMark mark;
  private String setAside = "";
  private int requests;
  private boolean isServing;
  private boolean isParticipant = true;
  private boolean hasAcknowledgedWrites;
  private boolean hasEarlierWrites;
  private boolean isCurrentByTime;
  private boolean isUnjudgedBackup;
  private int restarts;
  private int warnings;

  MemoryDisk(ReapMark mark) {
    this.mark = mark;
  }

  /** Begins the next start with this disk. */
  void restart() {
    hasAcknowledgedWrites = false;
    isServing = false;
  }

  void becomeRestored() {
    isUnjudgedBackup = true;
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

  void acknowledgeWrite() {
    hasAcknowledgedWrites = true;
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
  public int replicas() {
    return 3;
  }

  @Override
  public boolean hasEarlierWrites() {
    return hasEarlierWrites;
  }

  @Override
  public void rememberWrites() {
    hasEarlierWrites |= hasAcknowledgedWrites;
  }

  @Override
  public void forgetWrites() {
    hasEarlierWrites = false;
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
  public boolean hasAcknowledgedWrites() {
    return hasAcknowledgedWrites;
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
  public void setAside(String reason) {
    setAside = reason;
    requests++;
  }
}
