package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Sends random HTTP requests: single or pipelined, whole, in pieces or cut. */
final class HttpSender implements Sender {

  private static final int MAX_PIPELINED = 40;
  private static final int SILENCE_MILLIS = 300;

  private final RandomGenerator random;
  private final Mutation mutation;
  private final Counts counts;

  /**
   * Creates a sender.
   *
   * @param path a part of the paths of all requests; empty for any path
   */
  HttpSender(RandomGenerator random, String path, Counts counts) {
    this.random = random;
    this.mutation = new Mutation(random, RequestCorpus.requestsTo(path));
    this.counts = counts;
  }

  @Override
  public void visit(Node port) throws IOException {
    RawConnection connection = new RawConnection(port);
    try (connection) {
      exchange(connection);
    } catch (IOException e) {
      // Nodes close connections after invalid requests. The report shows a node that has ended.
    }
  }

  private void exchange(RawConnection connection) throws IOException {
    int batch = random.nextInt(10) == 0 ? 1 + random.nextInt(MAX_PIPELINED) : 1;
    boolean isInPieces = random.nextInt(8) == 0;
    boolean isCut = random.nextInt(16) == 0;
    for (int i = 0; i < batch; i++) {
      byte[] request = mutation.next();
      counts.addSent(1);
      if (isCut && i == batch - 1) {
        connection.send(Arrays.copyOf(request, random.nextInt(request.length + 1)));
        return;
      }
      if (isInPieces) {
        int cut = random.nextInt(request.length + 1);
        connection.send(Arrays.copyOf(request, cut));
        connection.send(Arrays.copyOfRange(request, cut, request.length));
      } else {
        connection.send(request);
      }
    }
    counts.addAnswered(connection.awaitResponses(batch, SILENCE_MILLIS));
  }
}
