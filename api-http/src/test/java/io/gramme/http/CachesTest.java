package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cache must ask the node before it repeats any response with data. */
class CachesTest {

  @AutoClose private static final RunningServer SERVER = RunningServer.start();

  @BeforeAll
  static void store() {
    for (String path : new String[] {"", "/types/siblings", "/types/siblings"})
      SERVER.send("PUT " + path + "/buckets/b/keys/k HTTP/1.1\nContent-Type: a/b\n\nmilk");
  }

  @ParameterizedTest
  @CsvSource({
    "GET /buckets/b/keys/k, Accept: */*, 200",
    "HEAD /buckets/b/keys/k, Accept: */*, 200",
    "GET /buckets/b/keys/k, Range: bytes=0-1, 206",
    "GET /buckets/b/keys/k, If-None-Match: *, 304",
    "GET /buckets/b/keys/k?wait=1, Accept: */*, 200",
    "GET /types/siblings/buckets/b/keys/k, Accept: */*, 300",
    "GET /buckets/b/keys/none, Accept: */*, 404",
    "GET /buckets/b/keys?keys=stream, Accept: */*, 200",
    "GET /buckets/b/index/$bucket/b, Accept: */*, 200",
    "GET /buckets/b/props, Accept: */*, 200"
  })
  void forbidsReuseOfRead(String request, String header, int status) {
    RawResponse response = SERVER.send(request + " HTTP/1.1\n" + header);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.header("Cache-Control")).isEqualTo("no-cache");
  }
}
