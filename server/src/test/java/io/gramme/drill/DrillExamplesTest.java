package io.gramme.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Short sequences of steps, each of which has shown a fault of the product or of the model. */
@Tag("long")
class DrillExamplesTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "a restore beside its original joins it | 5 restore-beside/earlier-key/a/5",
        "one older backup revives deleted keys | 17 reap/keys/a/0 failed-backup/all/a/41 restore-ring/newest/a/80",
        "a restored node starts after a reaping | 49 restore-node/later/a/25 reap/keys/a/83 old-disk/latest/a/67",
        "a new ring deletes the backups of a lost one | 1 new-ring/in-place/a/1 backup/keep-1/a/1",
        "a restored ring deletes those of its original | 37 restore-ring/earlier/a/72 backup/keep-1/a/74",
        "an abandoned membership hides the newest backups | 1 replace/one/a/1 backup/all/a/1 restore-ring/earlier/a/1 backup/all/a/2",
        "an export continues at another ring | 58 export/interrupted/a/43 new-ring/in-place/a/84 export/all/a/2",
        "hidden siblings return after empty | 22 empty/reset/a/23",
        "empty ignores the write quorum | 58 stop/one/a/2 empty/plain/a/20",
        "a restored ring takes a disk of its original | 53 restore-ring/earlier-key/a/5 old-disk/latest/a/33",
        "only the seeds show another ring | 1 move/all/a/8 new-ring/in-place/a/25 old-disk/latest/a/46",
        "a hint keeps a hidden sibling | 65 stop/one/a/58 write/values/a/60 start/one/a/1",
        "an import finds a key with hidden siblings equal | 1001 restore-into/own/a/29",
        "a mirror meets the values of clients | 1004 mirror/interrupted/a/14 new-ring/beside/a/40 mirror/once/b/87",
        "a restored disk follows an empty one | 2008 restore-node/later/a/56 wipe/one/a/72 old-disk/latest/a/25",
        "a member gets the backup of a ring that runs | 1000 stop/one/a/52 restore-into/new/a/82 backup/all/b/7 restore-node/at-once/a/61",
        "a single backup follows a run and a reaping | 23 empty/plain/a/49 expire/values/a/20 restore-node/later/a/45 restore-into/new/a/82",
        "a new mirror follows one that has ended | 7006 mirror/once/a/29 empty/plain/b/82 mirror/once/b/67 mirror/once/a/15",
        "a copy repeats the start count of its original | 31 stop/one/a/52 props/siblings/a/61 import/overwrite/a/66 old-disk/latest/a/13",
        "an old disk sends a key to a former replica | 32 stop/one/a/8 start/one/a/74 resize/commit/a/93 write/siblings/a/88 old-disk/latest/a/70",
        "a mirror finds a key with hidden siblings equal | 39 mirror/interrupted/a/34 restore-ring/earlier/a/65 restore-beside/earlier-key/a/43 mirror/once/b/64",
        "a snapshot of the last run looks like a crash | 1 wipe/snapshot/a/1",
        "a snapshot drops the only copy | 7333 disaster/three/a/5",
        "all primaries are empty without a warning | 7352 disaster/three/a/34",
        "a node restarts with the CA of its ring while it joins | 9100 restore-node/later/a/31 reap/keys/a/13 old-disk/latest/a/1",
        "a replaced member returns, and all its peers answer | 9220 stop/one/a/46 replace/one/a/35 old-disk/latest/a/17",
        "peers read an outdated backup before it is judged | 9321 reap/keys/a/32 failed-backup/keep-1/a/75 disaster/two/a/67",
        "older snapshots merge with the newest backup | 9417 reap/keys/a/57 disaster/all/a/25",
        "peers send to an old disk at the address of the last start | 14 reap/keys/a/42 empty/interrupted/a/80 reap/keys/a/13 export/all/a/61 reap/keys/a/72 backup/all/a/6 write/values/a/61 stop/one/a/85 failed-backup/all/a/39 move/all/a/9 reap/keys/a/84 old-disk/latest/a/56",
      })
  void findsNoFaultInSequenceThatHadOne(String fault, String steps, @TempDir Path work) {
    assertThat(DrillTest.faults(work, "--replay", steps)).as(fault).isEmpty();
  }
}
