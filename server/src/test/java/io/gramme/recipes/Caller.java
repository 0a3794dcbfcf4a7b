package io.gramme.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * A running program that sends requests with the module of its language. Each may take an hour at a
 * node, so only the connect timeout ends a wait.
 */
final class Caller implements AutoCloseable {

  private static final String PYTHON =
      """
      import sys, gramme
      ring = gramme.Ring(connect_timeout=%d, deadline=%d)
      for line in sys.stdin:
          try:
              print(ring.send(*line.split(), params={"timeout": 3600000}).status, flush=True)
          except (gramme.Unavailable, gramme.OutcomeUnknown) as error:
              print(type(error).__name__, flush=True)
      """;

  private static final String JAVASCRIPT =
      """
      import { createInterface } from 'node:readline';
      import { Ring } from './gramme.mjs';
      const ring = new Ring({ connectTimeout: %d * 1000, deadline: %d * 1000 });
      for await (const line of createInterface({ input: process.stdin })) {
        const sent = ring.send(...line.split(' '), { params: { timeout: 3600000 } });
        console.log(await sent.then((it) => `${it.status}`, (error) => error.constructor.name));
      }
      ring.close();
      """;

  private final Process process;
  private final BufferedReader results;

  Caller(Language language, Duration connectTimeout, Duration deadline, String... nodes)
      throws IOException {
    boolean isPython = language == Language.PYTHON;
    String source =
        (isPython ? PYTHON : JAVASCRIPT)
            .formatted(connectTimeout.toSeconds(), deadline.toSeconds());
    process =
        language.start(
            Language.nodes(nodes),
            isPython ? List.of("-c", source) : List.of("--input-type=module", "-e", source));
    results = process.inputReader(UTF_8);
  }

  /** Returns the status, or the class of the error. The timeout of a test can interrupt it. */
  String send(String methodAndPath) throws Exception {
    process.getOutputStream().write((methodAndPath + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    FutureTask<String> result = new FutureTask<>(results::readLine);
    new Thread(result).start();
    return result.get();
  }

  /** Lets the program end by itself, and returns its exit code. */
  int finish() throws IOException, InterruptedException {
    process.getOutputStream().close();
    return process.waitFor();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
