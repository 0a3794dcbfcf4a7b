package io.gramme.cli.feed;

import static io.gramme.cli.CommandRunner.response;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.ScriptedNodes;
import io.gramme.cli.session.ObjectResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeedCommandTest {

  private static final ObjectResponse GONE = response(410, "the cursor is too old");
  private static final ObjectResponse ONE_KEY =
      response(
          200, "{\"results\":[{\"key\":\"a\",\"status\":200,\"siblings\":[{\"value\":\"tea\"}]}]}");
  private static final String DELETED = "{\"key\":\"a\",\"deleted\":true,\"siblings\":[]}";

  @TempDir private Path folder;

  private final ScriptedNodes nodes = new ScriptedNodes();
  private Path file;

  @BeforeEach
  void storeCursor() throws IOException {
    file = Files.writeString(folder.resolve("cursor"), "old\n");
  }

  private static ObjectResponse page(String cursor, boolean isComplete, String... changes) {
    return response(
        200,
        "{\"changes\":[%s],\"cursor\":\"%s\",\"complete\":%s}"
            .formatted(String.join(",", changes), cursor, isComplete));
  }

  private int feed(String... options) {
    return nodes.run(
        Stream.concat(Stream.of("feed", "b", "--cursor", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void storesCursorForNowInFirstCall() throws IOException {
    Files.delete(file);
    nodes.respond(page("now", true), page("later", true));
    assertThat(feed()).isZero();
    assertThat(nodes.out()).isEmpty();
    assertThat(nodes.requests.get(1)).endsWith("cursor=now");
    assertThat(file).hasContent("later");
  }

  @Test
  void printsEachChangeOnOneLineWithItsNumbersAndKeyUnchanged() {
    nodes.respond(
        page("one", false, "{\"key\":\"%C3%A9+1\",\"siblings\":[{\"value\":[\r\n1.10]}]}"),
        page("two", true, "{\"key\":\"%FF\",\"type\":\"counter\",\"value\":9007199254740993}"));
    assertThat(feed()).isZero();
    assertThat(nodes.out().lines())
        .containsExactly(
            "{\"key\":\"\u00e9 1\",\"siblings\":[{\"value\":[  1.10]}]}",
            "{\"key\":\"%FF\",\"type\":\"counter\",\"value\":9007199254740993,\"encoded\":true}");
    assertThat(file).hasContent("two");
  }

  @Test
  void endsAtPageWithoutChangesWhileMemberIsUnreachable() {
    nodes.respond(page("one", false, DELETED), page("two", false));
    assertThat(feed()).isZero();
    assertThat(nodes.err()).contains("Not all members");
  }

  @Test
  void followsAtAnotherMemberWithSameCursor() {
    nodes.respond(page("one", true, DELETED), ScriptedNodes.DOWN, page("two", true, DELETED));
    assertThat(feed("--follow", "--json")).isEqualTo(1);
    assertThat(nodes.out().lines()).containsExactly(DELETED, DELETED);
    assertThat(nodes.requests.get(2)).startsWith("h2:1/").endsWith("cursor=one&wait=10000");
    assertThat(file).hasContent("two");
  }

  @Test
  void leavesNodeThatIsCutOffFromTheStart() {
    ObjectResponse cutOff = response(503, "cannot read the change logs", "retry-after", "1");
    nodes.respond(cutOff, ScriptedNodes.DOWN, cutOff, page("one", true, DELETED));
    assertThat(feed()).isZero();
    assertThat(nodes.out().lines()).containsExactly(DELETED);
    assertThat(nodes.err()).contains("cannot read the change logs", "Continuing at h2:1.");
  }

  @Test
  void keepsCursorWhenOutputIsClosed() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    nodes.respond(page("one", true, DELETED));
    nodes.run(closed, "feed", "b", "--cursor", file.toString(), "--follow");
    assertThat(nodes.requests).hasSize(1);
    assertThat(file).hasContent("old");
  }

  @Test
  void failsWithoutOptionAllWhenChangesAreMissing() {
    nodes.respond(GONE);
    assertThat(feed("--follow")).isEqualTo(1);
    assertThat(nodes.err()).contains("the cursor is too old", "--all");
    assertThat(file).hasContent("old");
  }

  @Test
  void beginsAgainAlsoAfterListHasEndedEarly() {
    nodes.respond(
        GONE, page("now", true), response(200, "{\"results\":[],\"continuation\":\"c\"}"));
    assertThat(feed("--all")).isEqualTo(1);
    assertThat(nodes.out().lines()).containsExactly("{\"begin\":true}");
    assertThat(file).hasContent("listing");

    nodes.respond(page("new", true), ONE_KEY, page("end", true, DELETED));
    assertThat(feed()).isZero();
    List<String> lines = nodes.out().lines().toList();
    assertThat(lines).startsWith("{\"begin\":true}").hasSize(4);
    assertThat(lines.get(1)).startsWith("{\"key\":\"a\",\"deleted\":false,").contains("\"tea\"");
    assertThat(lines).endsWith("{\"listed\":true,\"keys\":1}", DELETED);
    assertThat(nodes.requests.get(5)).contains("/index/%24bucket/", "r=quorum", "values=true");
    assertThat(nodes.requests.get(6)).endsWith("cursor=new");
  }

  @Test
  void readsCursorAsEditorsSaveIt() throws IOException {
    for (byte[] content :
        List.of(
            "\uFEFFold \r\n\r\n".getBytes(StandardCharsets.UTF_8),
            "old".getBytes(StandardCharsets.UTF_16),
            "\"old\"\n".getBytes(StandardCharsets.UTF_8))) {
      Files.write(file, content);
      nodes.respond(page("new", true));
      assertThat(feed()).isZero();
    }
    assertThat(nodes.requests).hasSize(3).allMatch(request -> request.endsWith("cursor=old"));
  }

  @Test
  void rejectsFileWithOtherContentAndFolderBeforeAnyRequest() throws IOException {
    Files.writeString(file, "id,city\n1,Oslo\n");
    assertThat(feed("--all")).isEqualTo(2);
    assertThat(file).hasContent("id,city\n1,Oslo");
    assertThat(nodes.run("feed", "b", "--cursor", folder.toString())).isEqualTo(2);
    assertThat(nodes.run("feed", "b", "--cursor", folder + "/no/cursor")).isEqualTo(2);
    assertThat(nodes.requests).isEmpty();
  }

  @Test
  void rejectsFileThatAnotherCommandUses() {
    CursorFile used = CursorFile.open(file);
    assertThat(feed()).isEqualTo(1);
    assertThat(nodes.err()).contains("Another command uses");
    used.close();
  }

  @Test
  void writesThroughSymbolicLink() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);
    nodes.respond(page("new", true));
    assertThat(nodes.run("feed", "b", "--cursor", link.toString())).isZero();
    assertThat(file).hasContent("new");
  }
}
