package io.gramme.platform.admission;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Grants each slice at once. */
public final class FreeAdmission {

  private FreeAdmission() {}

  public static Behavior<Admission.Command> create() {
    return Behaviors.receive(Admission.Command.class)
        .onMessage(
            Admission.Ask.class,
            ask -> {
              ask.replyTo().tell(new Admission.Granted(ask.kind()));
              return Behaviors.same();
            })
        .build();
  }
}
