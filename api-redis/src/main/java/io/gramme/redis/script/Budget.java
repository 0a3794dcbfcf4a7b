package io.gramme.redis.script;

import io.gramme.redis.resp.Reply;

/**
 * What one run of a script has used of its limits. It counts work and never time, so that a script
 * has the same result at each node.
 */
final class Budget {

  static final int MAX_TEXT_BYTES = 16 * 1024;
  static final int MAX_NESTING = 32;
  static final int MAX_STEPS = 10_000;
  static final int MAX_CREATED_BYTES = 4 * 1024 * 1024;

  /** The bytes that an element of a list costs, besides its text. */
  static final int ELEMENT_BYTES = 32;

  static final String TOO_DEEP = "the script nests deeper than " + MAX_NESTING + " levels";

  private static final int BYTES_PER_STEP = 1024;

  private long steps;
  private long createdBytes;
  private int nesting;
  private int line = 1;

  /** Counts a statement, a turn of a loop, an operand or an operator. */
  void step(int atLine) {
    line = atLine;
    addSteps(1);
  }

  /** Counts the steps for bytes that the script reads, compares or copies. */
  void touch(long bytes) {
    addSteps(bytes / BYTES_PER_STEP);
  }

  /** Counts bytes before they are allocated. */
  void create(long bytes) {
    createdBytes += bytes;
    if (createdBytes > MAX_CREATED_BYTES)
      throw failure("the script creates more than " + MAX_CREATED_BYTES + " bytes").asRefusal();
  }

  void enter(int levels) {
    nesting += levels;
    if (nesting > MAX_NESTING) throw failure(TOO_DEEP).asRefusal();
  }

  void leave(int levels) {
    nesting -= levels;
  }

  /** The size of a value that would take as long to read as the run so far. */
  long workBytes() {
    return Math.min(steps, MAX_STEPS) * BYTES_PER_STEP + Math.min(createdBytes, MAX_CREATED_BYTES);
  }

  /** An error at the line of the last step. */
  ScriptException failure(String problem) {
    return ScriptException.at(line, problem);
  }

  /** The error of a command, at the line of its call. */
  ScriptException rethrow(Reply.Failure failure) {
    return ScriptException.of(line, failure);
  }

  private void addSteps(long count) {
    steps += count;
    if (steps > MAX_STEPS)
      throw failure("the script takes more than " + MAX_STEPS + " steps").asRefusal();
  }
}
