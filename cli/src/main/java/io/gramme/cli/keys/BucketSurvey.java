package io.gramme.cli.keys;

import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.FieldSurvey;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.Value;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Reads the values of a bucket, to count those that a declared index finds. */
record BucketSurvey(NodeSession session, ObjectPath path, FieldSurvey survey) {

  /**
   * Adds the values to the survey, from a quorum of the replicas.
   *
   * @return why it lacks values; empty if it has all
   */
  Optional<String> run(long maxValues, Deadline deadline) throws NodeUnreachableException {
    // The pass itself would wait for absent members.
    ObjectResponse first =
        session.exchange(
            ObjectRequest.of(
                "GET", path.allKeysPath() + "?max_results=1&" + ObjectPath.AT_LEAST_QUORUM));
    if (!first.isDone()) return Optional.of(first.text().strip());
    ProgressMeter meter = session.console().meter();
    try {
      new RingRecords(session)
          .forEach(
              new Bucket(path.type(), PercentCode.decode(path.bucket())),
              Optional.empty(),
              (key, content) -> {
                if (survey.values() >= maxValues)
                  throw new CancellationException("--sample is reached");
                if (deadline.hasPassed()) throw new CancellationException("--wait has passed");
                for (Content.Sibling each : content.siblings())
                  if (each.payload() instanceof Value value) survey.add(key, value.data());
                meter.count("counting", survey.values(), "values");
              });
      return Optional.empty();
    } catch (StoppedException | CancellationException e) {
      return Optional.of(e.getMessage());
    } finally {
      meter.end();
    }
  }
}
