package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Optional;

/**
 * A member in an overview.
 *
 * @param http its HTTP address
 * @param operatorPort 0 if its report names none
 * @param startCommand the command that starts it on its host
 * @param capacityPercent in percent of a normal node; 0 if it is leaving
 * @param hasAnswered whether it sent a report
 * @param state its condition in words, for example {@code not ready}
 * @param sinceMillis the start of this condition, in milliseconds since 1970; 0 if it is up, or if
 *     the time is unknown
 * @param partitions the number of partitions that it owns
 * @param partitionsIdeal the number that it should own
 * @param version the version of its program, if it is known
 * @param hintsWaiting the number of hints that the other members store for it
 */
public record MemberOverview(
    String id,
    String http,
    int operatorPort,
    String startCommand,
    String zone,
    int capacityPercent,
    @JsonProperty("answered") boolean hasAnswered,
    String state,
    @JsonInclude(Include.NON_DEFAULT) long sinceMillis,
    String remark,
    int partitions,
    double partitionsIdeal,
    Optional<String> version,
    long hintsWaiting,
    long hintsWaitingBytes,
    @JsonUnwrapped MemberFigures figures) {

  MemberOverview withOperatorPort(int port) {
    return new MemberOverview(
        id,
        http,
        port,
        startCommand,
        zone,
        capacityPercent,
        hasAnswered,
        state,
        sinceMillis,
        remark,
        partitions,
        partitionsIdeal,
        version,
        hintsWaiting,
        hintsWaitingBytes,
        figures);
  }
}
