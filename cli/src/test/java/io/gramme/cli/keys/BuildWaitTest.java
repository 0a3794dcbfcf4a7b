package io.gramme.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import org.junit.jupiter.api.Test;

/** {@code index add} while the index does not become built. */
class BuildWaitTest {

  private final CommandRunner runner = new CommandRunner();

  @Test
  void endsAtDeadlineAndNamesDiskOfMemberThatBuilds() {
    respond(
        "/admin/overview",
        "{'problems':[{'severity':'critical','kind':'disk_full','members':['n2'],'text':'The disk of n2 is full.'}]}");
    assertThat(add("'building':['n2'],'unreachable':[]")).isEqualTo(1);
    assertThat(runner.err()).contains("The disk of n2 is full.", "not built yet at n2");
  }

  @Test
  void failsWhenUnreachableMembersCanAnswerQueries() {
    assertThat(add("'building':[],'unreachable':['n2','n3']")).isEqualTo(1);
    assertThat(runner.err()).contains("unreachable: n2, n3");
  }

  private int add(String members) {
    respond(
        "/types/default/buckets/b/indexes",
        "{'indexes':[{'name':'a_num','field':'/a','built':false," + members + "}]}");
    return runner.run("index", "add", "b", "a_num", "/a", "--wait", "0");
  }

  private void respond(String path, String json) {
    runner.nodes.respond("GET h1:8098" + path, 200, json.replace('\'', '"'));
  }
}
