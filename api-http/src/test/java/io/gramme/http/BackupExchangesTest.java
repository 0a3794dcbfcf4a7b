package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests of operators to create and restore backups. */
class BackupExchangesTest {

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                 | 200 | keep all",
        "{\"keep\":3}       | 200 | keep 3",
        "{\"keep\":13}      | 409 | under way",
        "{\"keep\":0}       | 400 | from 1",
        "{\"keep\":\"all\"} | 400 | from 1",
        "{\"keep\":null}    | 400 | from 1",
        "{\"run\":\"2026-01-02T03:04:05Z\"} | 200 | keep all in 2026-01-02T03:04:05Z",
        "{\"run\":\"monday\"} | 400 | must be a time",
        "[]                 | 400 | JSON object"
      })
  void returnsStatusForBackupRequest(String body, int status, String text) {
    RawResponse response = post("/admin/backups", "application/json", body);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.body()).contains(text);
  }

  @Test
  void returnsCoverageOnlyForNamedMembers() {
    assertThat(server.send("GET /admin/backups HTTP/1.1\n\n").body()).doesNotContain("coverage");
    assertThat(
            server
                .send("GET /admin/backups?of=n2,,n1&unrepaired=n2&unfilled=n1 HTTP/1.1\n\n")
                .body())
        .contains("coverage", "[n1, n2] [n2] [n1]");
  }

  @Test
  void refusesDirectoryInBackupRequest() {
    RawResponse response =
        post("/admin/backups", "application/json", "{\"dir\":\"/etc\",\"keep\":2}");
    assertThat(response.body()).startsWith("the field dir has no effect");
  }

  @Test
  void returns415ForContentTypesOfHtmlForms() {
    assertThat(post("/admin/backups", "text/plain", "{}").status()).isEqualTo(415);
    assertThat(post("/internal/records", "text/plain", "\u0001\u0000").status()).isEqualTo(415);
  }

  @Test
  void returns400ForIncompleteOrExcessRecords() {
    String bytes = "application/octet-stream";
    assertThat(post("/internal/records", bytes, "\u0001\u0000").body()).contains("0 records");
    assertThat(post("/internal/records", bytes, "\u0001\u0000more").status()).isEqualTo(400);
    assertThat(post("/internal/records", bytes, "\u0009\u0000").status()).isEqualTo(400);
    assertThat(post("/internal/records", bytes, "\u0001\u0005").status()).isEqualTo(400);
    assertThat(post("/internal/records", bytes, "").status()).isEqualTo(400);
  }

  @Test
  void storesProgressOfImport() {
    String bytes = "application/octet-stream";
    String path = "/internal/records?done=3&total=";
    assertThat(post(path + 64, bytes, "\u0001\u0000").body()).contains("3 of 64");
    assertThat(post(path + "x", bytes, "\u0001\u0000").status()).isEqualTo(200);
  }

  private static RawResponse post(String path, String type, String body) {
    return server.send("POST " + path + " HTTP/1.1\nContent-Type: " + type + "\n\n" + body);
  }
}
