package io.gramme.cli.ring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.terminal.Quantity;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.Plan;
import io.gramme.documents.RingStatus;
import io.gramme.documents.StagedList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminViewTest {

  private static JsonNode tree(String json) throws JsonProcessingException {
    return new ObjectMapper().readTree(json.replace('\'', '"'));
  }

  private static <T extends Record> T of(Class<T> type, String json)
      throws JsonProcessingException {
    return Documents.read(tree(json), type);
  }

  @Test
  void showsMovesAndNextCommandOfPlan() throws JsonProcessingException {
    Plan plan =
        of(
            Plan.class,
            "{'plan':'f00','epoch':2,'changes':['n4 joins'],'moves':[{},{}],'bytes':2048,"
                + "'eta_seconds':3,'nodes':[{'id':'n1','partitions':22,'partitions_after':16,"
                + "'ideal_after':16.0,'bytes_in':0,'bytes_out':2048}],'violations':[],"
                + "'refusals':[],'risks':[]}");
    assertThat(AdminView.plan(plan))
        .containsExactly(
            "Plan f00 for epoch 2",
            "",
            "Changes:",
            "  n4 joins",
            "",
            "Moves 2 partitions, 2.0 kB, in about 3 s.",
            "",
            "node  partitions  then  ideal  receives   gives",
            "n1            22    16   16.0       0 B  2.0 kB",
            "",
            "Next: scripts/gramme commit f00");
  }

  @Test
  void showsRefusalsAndRisksWhenPlanIsRefused() throws JsonProcessingException {
    Plan plan =
        of(Plan.class, "{'plan':'f00','epoch':2,'refusals':['n2 is away'],'risks':['old data']}");
    assertThat(AdminView.plan(plan))
        .containsSequence("It may not be committed:", "  n2 is away")
        .containsSequence("With --force:", "  old data")
        .noneMatch(line -> line.startsWith("Next"));
  }

  @Test
  void showsWhatToDoWhenResultIsEmpty() throws JsonProcessingException {
    assertThat(AdminView.ring(of(RingStatus.class, "{}")))
        .containsExactly(
            "This node has no ring yet, or has not read it. The command status shows the next step.");
    assertThat(AdminView.members(List.of())).hasSize(1);
    assertThat(AdminView.changes(new StagedList(List.of()))).containsExactly("Nothing is staged.");
    assertThat(BackgroundView.transfers(List.of())).containsExactly("Nothing moves.");
  }

  @Test
  void showsPartitionsAndHistoryOfRing() throws JsonProcessingException {
    RingStatus ring =
        of(
            RingStatus.class,
            "{'epoch':2,'id':'b','partitions':64,'replicas':3,"
                + "'stages':{'pending':4,'joint':1,'settled':59},"
                + "'nodes':[{'id':'n1','zone':'','capacity':100,'http':'h1:1','partitions':32,"
                + "'ideal':32.0}],'history':[{'epoch':1,'id':'a','author':'n1','time_millis':0,"
                + "'members':['n1','n2'],'superseded':true}]}");
    assertThat(AdminView.ring(ring))
        .contains(
            "moving      4 partitions are fetched, 1 are about to change hands",
            "node  zone  capacity  address  partitions  ideal",
            "n1       -       100  h1:1             32   32.0")
        .anyMatch(line -> line.endsWith("n1 n2    superseded"));
  }

  @Test
  void marksMemberWhenItIsUnreachable() throws JsonProcessingException {
    JsonNode members =
        tree(
            "[{'id':'n1','self':true,'capacity':100,'partitions':3},"
                + "{'id':'n2','reachable':false,'capacity':100,'partitions':3,'version':'0.2',"
                + "'remark':'speaks wire format 9'}]");
    assertThat(AdminView.members(Documents.readList(members, MemberStatus.class)))
        .containsExactly(
            "node  reachable  zone  capacity  partitions  address  version  remark",
            "n1    itself        -       100           3        -        -",
            "n2    NO            -       100           3        -      0.2  speaks wire format 9");
  }

  @Test
  void showsReasonsWhenNodeIsNotReady() throws JsonProcessingException {
    assertThat(
            AdminView.status(
                tree("{'self':{'id':'n1','http':'h1:1'},'health':{'reasons':['no ring']}}")))
        .containsExactly("id       n1", "address  h1:1", "epoch    -", "ready    no", "  no ring");
  }

  @ParameterizedTest
  @CsvSource({
    "0,0 B",
    "999,999 B",
    "1000,1.0 kB",
    "9999,10.0 kB",
    "3400000,3.4 MB",
    "910000,910 kB",
    "5000000000000000,5000 TB"
  })
  void formatsBytesWithTwoOrThreeDigits(long bytes, String text) {
    assertThat(new Quantity(bytes).bytes()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"0,0 s", "59,59 s", "75,1 min 15 s", "3600,1 h 0 min", "90000,25 h 0 min"})
  void formatsTimeInTwoUnits(long seconds, String text) {
    assertThat(new Quantity(seconds).time()).isEqualTo(text);
  }
}
