package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The recipe for a trial restore, beside the development cluster and on further loopback hosts. */
@ExtendWith(Manual.class)
@Tag("long")
record ManualTrialRestoreTest(DocumentationRun run) {

  private static final Document PAGE = Document.read(ROOT, "docs/operate/backup.md");
  private static final List<Integer> HOSTS = List.of(1, 2, 3);
  private static final String AT_TRIAL = " --node " + host(1) + ":8098";

  /** The stopped member leaves its place free for its restored copy. */
  @Test
  void trialRingHasTheBackupAndExchangesNothingWithProduction() {
    run.typed("scripts/gramme put trial/erased before --w all");
    run.typed("scripts/gramme backup --all");
    run.typed("scripts/gramme del trial/erased --w all");
    run.typed("scripts/dev-cluster kill 3");
    try {
      HOSTS.forEach(number -> typeAt(number, String.join("; ", PAGE.block("id=").lines())));
      Waiting.that("the trial ring is healthy")
          .untilAsserted(() -> typeAt(1, PAGE.command("scripts/gramme status --cluster --run")));
      assertThat(run.typed("scripts/gramme get trial/erased --r 3" + AT_TRIAL).text())
          .contains("before");
      run.typed("scripts/gramme put trial/tried yes --w all" + AT_TRIAL);
      assertThat(run.typed("scripts/gramme members").text()).doesNotContain(host(3));
    } finally {
      HOSTS.forEach(number -> typeAt(number, PAGE.command("scripts/gramme stop --run")));
      run.typed("scripts/dev-cluster restart 3");
    }
    awaitSuccess("scripts/gramme status --cluster");
    for (String key : List.of("erased", "tried"))
      assertThat(run.type("scripts/gramme get --r 3 trial/" + key).text())
          .contains("There is nothing");
  }

  private void typeAt(int number, String line) {
    run.typedIn(
        "t" + number,
        line.replace("id=n1 host=t1", "id=n%d host=%s".formatted(number, host(number)))
            .replace("t1:", host(1) + ":")
            .replace("/backups/", "target/dev-cluster/backups/"));
  }

  private void awaitSuccess(String line) {
    Waiting.that(line + " exits with 0")
        .untilAsserted(() -> assertThat(run.type(line)).matches(Outcome::isDone));
  }

  private static String host(int number) {
    return "127.0.9." + number;
  }
}
