package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.Scratch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeContainer;

class SwitchingEngineProperties {

  private static final byte[] HEADER = {'A', 'K', 'K', 'A', 1};
  private static SSLContext context;

  @BeforeContainer
  static void issue() {
    try (Scratch folder = Scratch.create()) {
      Path ann = TestAuthority.create(folder.path()).issue(folder.at("ann"), "gramme:node:ann");
      context = NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(ann))).context();
    }
  }

  /**
   * One that is cut into any buffers, encrypted after any frame, and then gets new certificates.
   */
  @Property(tries = 200)
  void streamArrivesWhole(
      @ForAll("sizes") List<Integer> frames,
      @ForAll("cuts") List<Integer> cuts,
      @ForAll @IntRange(max = 12) int encryptedAfter,
      @ForAll @IntRange(max = 12) int renewedAfter,
      @ForAll long seed)
      throws IOException {
    AtomicBoolean encrypts = new AtomicBoolean(encryptedAfter == 0);
    EnginePair pair = new EnginePair(context, encrypts::get, () -> false, cuts);
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    send(pair, sent, HEADER);
    Random random = new Random(seed);
    for (int i = 0; i < frames.size(); i++) {
      if (i == encryptedAfter) encrypts.set(true);
      if (i == renewedAfter && pair.client.isEncrypted()) pair.client.refuse("replaced");
      byte[] frame = new byte[frames.get(i)];
      random.nextBytes(frame);
      send(pair, sent, frame(frame));
    }
    assertThat(pair.received()).isEqualTo(sent.toByteArray());
    assertThat(pair.server.isEncrypted())
        .isEqualTo(encryptedAfter == 0 || encryptedAfter < frames.size());
  }

  private static void send(EnginePair pair, ByteArrayOutputStream sent, byte[] bytes)
      throws IOException {
    sent.write(bytes);
    pair.send(bytes);
  }

  private static byte[] frame(byte[] content) {
    return ByteBuffer.allocate(Integer.BYTES + content.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(content.length)
        .put(content)
        .array();
  }

  @Provide
  Arbitrary<List<Integer>> sizes() {
    return Arbitraries.oneOf(
            Arbitraries.integers().between(0, 9), Arbitraries.integers().between(0, 40_000))
        .list()
        .ofMaxSize(12);
  }

  @Provide
  Arbitrary<List<Integer>> cuts() {
    return Arbitraries.oneOf(
            Arbitraries.integers().between(1, 5), Arbitraries.integers().between(1, 20_000))
        .list()
        .ofMinSize(1)
        .ofMaxSize(9);
  }
}
