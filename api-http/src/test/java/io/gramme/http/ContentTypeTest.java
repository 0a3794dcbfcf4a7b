package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentTypeTest {

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json; charset=utf-8",
        "text/plain;charset=\"UTF-8\"; x=y",
        "TEXT/Plain",
        "text/plain",
        "application/json",
        "application/x-thing+json ; a=\"b;c\"",
        "image/*"
      })
  void returnsContentTypeByteForByte(String type) {
    RawResponse stored =
        server.send("PUT /buckets/ct/keys/k HTTP/1.1\nContent-Type: " + type + "\n\nx");
    assertThat(stored.status()).isEqualTo(204);
    assertThat(stored.headerLines()).contains("Content-Type: " + type);
    assertThat(server.send("GET /buckets/ct/keys/k HTTP/1.1").headerLines())
        .contains("Content-Type: " + type);
  }

  @Test
  void returns400WithoutContentType() {
    RawResponse response = server.send("PUT /buckets/ct/keys/none HTTP/1.1\n\nx");
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.body()).isEqualTo("Missing Content-Type request header");
  }

  @Test
  void rejectsEmptyJsonOnlyFromGeneratedPythonClient() {
    String put = "PUT /buckets/ct/keys/empty HTTP/1.1\nContent-Type: application/json\n";
    String python = put + "User-Agent: OpenAPI-Generator/1.0.0/python\n";
    assertThat(server.send(python + "Content-Length: 0").status()).isEqualTo(400);
    assertThat(server.send("GET /buckets/ct/keys/empty HTTP/1.1").status()).isEqualTo(404);
    assertThat(server.send(put + "Content-Length: 0").status()).isEqualTo(204);
    assertThat(server.send(python + "\n1").status()).isEqualTo(204);
  }

  @Test
  void returns415ForInvalidContentType() {
    RawResponse response =
        server.send("PUT /buckets/ct/keys/bad HTTP/1.1\nContent-Type: garbage\n\nx");
    assertThat(response.status()).isEqualTo(415);
    assertThat(response.body())
        .isEqualTo("\"garbage\" is not a valid media type for the Content-type header.\n");
  }

  @Test
  void returnsMultipartBodyUnchanged() {
    String body = "--XX\r\n\r\nhello\r\n--XX--\r\n";
    RawResponse stored =
        server.send(
            "PUT /buckets/ct/keys/form?returnbody=true HTTP/1.1\n"
                + "Content-Type: multipart/form-data; boundary=XX\n\n"
                + body);
    assertThat(stored.status()).isEqualTo(200);
    assertThat(stored.header("Content-Type")).isEqualTo("multipart/form-data; boundary=XX");
    assertThat(stored.body()).isEqualTo(body);
  }
}
