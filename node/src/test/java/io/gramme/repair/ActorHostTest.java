package io.gramme.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.TestNodes;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class ActorHostTest {

  private final TestInbox<Admission.Command> admission = TestInbox.create();
  private final List<String> responses = new ArrayList<>();

  @Test
  void passesRefusalToLastRequestAndGrantsInOrder() {
    BehaviorTestKit<Runnable> actor =
        BehaviorTestKit.create(
            Behaviors.setup(context ->
                Behaviors.withTimers(timers -> {
                  Host host =
                      new ActorHost<>(
                          context,
                          timers,
                          callback -> callback,
                          TestNodes.of(new NodeId("ann")),
                          to -> context.getSystem().ignoreRef(),
                          admission.getRef());
                  for (String name : List.of("first", "second", "third"))
                    host.askForSlice(
                        WorkKind.REAPING,
                        answer -> responses.add(name + " " + answer.getClass().getSimpleName()));
                  return Behaviors.receiveMessage(callback -> {
                    callback.run();
                    return Behaviors.same();
                  });
                })));
    var replyTo = ((Admission.Ask) admission.receiveMessage()).replyTo();

    replyTo.tell(new Admission.Refused(WorkKind.REAPING));
    replyTo.tell(new Admission.Granted(WorkKind.REAPING));
    replyTo.tell(new Admission.Granted(WorkKind.REAPING));
    while (actor.selfInbox().hasMessages()) actor.runOne();

    assertThat(responses).containsExactly("third Refused", "first Granted", "second Granted");
  }
}
