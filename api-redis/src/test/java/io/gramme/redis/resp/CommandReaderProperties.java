package io.gramme.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.redis.resp.CommandReader.Complete;
import io.gramme.redis.resp.CommandReader.Dropped;
import io.gramme.redis.resp.CommandReader.Found;
import io.gramme.redis.resp.CommandReader.Malformed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class CommandReaderProperties {

  private static final long MAX_BYTES = 300;

  private static final class Counted implements CommandReader.Memory {
    long bytes;
    long most;

    @Override
    public boolean reserve(long more) {
      bytes += more;
      most = Math.max(most, bytes);
      return true;
    }

    @Override
    public void release(long fewer) {
      bytes -= fewer;
    }
  }

  /** Reads the bytes in random pieces, and checks the memory. */
  private static List<Found> read(byte[] bytes, Random random) {
    CommandReader reader = new CommandReader();
    Counted memory = new Counted();
    List<Found> all = new ArrayList<>();
    int from = 0;
    while (all.stream().noneMatch(Malformed.class::isInstance)
        && (reader.hasBytes() || from < bytes.length)) {
      int to = Math.min(bytes.length, from + 1 + random.nextInt(40));
      if (!reader.hasBytes()) {
        reader.add(Arrays.copyOfRange(bytes, from, to));
        from = to;
      }
      Optional<Found> found = reader.next(MAX_BYTES, memory);
      found.ifPresent(all::add);
      if (found.isPresent() && found.get() instanceof Complete it)
        memory.release(it.command().memoryBytes());
    }
    reader.release(memory);
    assertThat(memory.bytes).isZero();
    assertThat(memory.most).isLessThanOrEqualTo(MAX_BYTES);
    return all;
  }

  private static List<Found> read(String text) {
    return read(text.getBytes(StandardCharsets.ISO_8859_1), new Random(1));
  }

  private static List<Command> commands(Random random) {
    List<Command> all = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      List<Blob> words = new ArrayList<>();
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        byte[] word = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(120)];
        random.nextBytes(word);
        words.add(Blob.wrap(word));
      }
      all.add(new Command(words));
    }
    return all;
  }

  private static byte[] bytesOf(List<Command> commands) {
    return ByteWriter.bytesOf(out ->
        commands.forEach(
            it -> out.writeRaw(Version.RESP2.encode(new Reply.Array(Reply.bulks(it.words()))))));
  }

  @Property(tries = 300)
  void findsEachCommandInAnyPiecesAndDropsLargeOnes(@ForAll long seed) {
    Random random = new Random(seed);
    List<Command> sent = commands(random);
    assertThat(read(bytesOf(sent), random))
        .isEqualTo(
            sent.stream()
                .<Found>map(it ->
                    it.memoryBytes() > MAX_BYTES
                        ? new Dropped(
                            true,
                            it.word(0).size() > CommandReader.MAX_NAME_BYTES
                                ? Blob.EMPTY
                                : it.word(0))
                        : new Complete(it))
                .toList());
  }

  @Property(tries = 2_000)
  void readsDamagedBytesAlikeInAnyPieces(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes = bytesOf(commands(random));
    String likely = "*$\r\n-0123456789";
    for (int left = 1 + random.nextInt(20); left > 0; left--)
      bytes[random.nextInt(bytes.length)] = (byte) likely.charAt(random.nextInt(likely.length()));
    assertThat(read(bytes, random)).isEqualTo(read(bytes, random));
  }

  @Example
  void acceptsLinesOfTextButNothingOfABrowser() {
    assertThat(read("PING\r\n\r\n*0\r\nPING\n"))
        .containsOnly(new Complete(Command.of("PING")))
        .hasSize(2);
    for (String text :
        List.of(
            "POST / HTTP/1.1\r\n",
            "GET /k HTTP/1.1\r\nFLUSHDB\r\n",
            "OPTIONS * HTTP/1.1\r\n",
            "Host: a\r\n",
            "\0\3\0\nFLUSHDB\r\n",
            "POST /" + "a".repeat(400) + "\r\nFLUSHDB\r\n",
            "GET \"a\r\n",
            "*1\r\n$-1\r\n",
            "*1\r\n:1\r\n",
            "*1\r\n$1\r\nab\r\n",
            "*9999999\r\n",
            "*1\r\n$9999999999\r\n",
            "*" + "1".repeat(20)))
      assertThat(read(text)).as(text).singleElement().isInstanceOf(Malformed.class);
  }

  @Example
  void encodesEachReplyInBothVersions() {
    List<Reply> two = List.of(Reply.text("a"), Reply.of(-1));
    Reply all =
        new Reply.Array(
            List.of(
                Reply.Nil.NIL,
                Reply.error("a\r\n+b"),
                new Reply.Pairs(two),
                new Reply.Members(List.of()),
                new Reply.Verbatim(Blob.utf8("x"))));
    assertThat(Blob.wrap(Version.RESP2.encode(all)).text())
        .isEqualTo("*5\r\n$-1\r\n-ERR a  +b\r\n*2\r\n$1\r\na\r\n:-1\r\n*0\r\n$1\r\nx\r\n");
    assertThat(Blob.wrap(Version.RESP3.encode(all)).text())
        .isEqualTo("*5\r\n_\r\n-ERR a  +b\r\n%1\r\n$1\r\na\r\n:-1\r\n~0\r\n=5\r\ntxt:x\r\n");
  }
}
