package io.gramme.replica.changes;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ChangesRefused;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reason;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.storage.records.ChangeLogs;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Responds to the reads of this node's change logs.
 *
 * @param replicas the {@code n_val} of a bucket, as in {@link ChangesRead}
 */
public record LogResponder(ThisNode node, ChangeLogs logs, ToIntFunction<Bucket> replicas) {

  /**
   * Reads a log, unless the deadline has passed. The call can wait for the disk, but not for a
   * sync: the response then follows on the writer's thread.
   */
  public void respond(ReadChanges read, Consumer<Reply> respond) {
    if (node.isPast(read.deadlineMillis())) return;
    logs.read(
        read.bucket(),
        read.id(),
        read.after(),
        read.max(),
        new ChangeLogs.PageListener() {
          @Override
          public void found(LogPage page) {
            int count = replicas.applyAsInt(read.bucket());
            respond.accept(new ChangesRead(read.request(), node.id(), count, page));
          }

          @Override
          public void notLogged() {
            respond.accept(new ChangesRefused(read.request(), node.id(), Reason.NOT_LOGGED));
          }

          @Override
          public void failed() {
            respond.accept(new ChangesRefused(read.request(), node.id(), Reason.STORE_FAILED));
          }
        });
  }
}
