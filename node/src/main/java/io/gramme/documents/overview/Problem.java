package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/**
 * A problem of a cluster, in sentences for operators.
 *
 * @param kind a constant name for programs
 * @param members the ids of the members that have the problem
 * @param sinceMillis the start of the problem, in milliseconds since 1970; 0 if it is unknown
 * @param text what is wrong
 * @param effect the effect on clients
 * @param advice the repair; the command follows
 * @param command the shell command for the repair
 */
public record Problem(
    Severity severity,
    String kind,
    List<String> members,
    @JsonInclude(Include.NON_DEFAULT) long sinceMillis,
    String text,
    String effect,
    String advice,
    String command) {

  /** The severities, most severe first. */
  public enum Severity {
    /** Requests fail now, or soon. */
    CRITICAL,
    /** An operator should act today. Further severities of a later version count as this one. */
    @JsonEnumDefaultValue
    WARNING,
    /** No repair is necessary. */
    INFO
  }

  public Problem {
    members = List.copyOf(members);
  }
}
