package io.gramme.client;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A store with one replica behind a {@link FakeNode}. The bucket type {@code siblings} keeps
 * siblings: a write replaces the versions of its context. A context is a list of version numbers.
 * Keys of the bucket type {@code sets} are sets.
 */
public final class FakeStore implements AutoCloseable {

  private record Version(int number, byte[] value) {}

  private final FakeNode node = FakeNode.start();
  private final Map<String, List<Version>> keys = new HashMap<>();
  private final FakeSets sets = new FakeSets();
  private int last;

  /** Starts a store. */
  public FakeStore() {
    node.answering(this::answer);
  }

  /** The HTTP address. */
  public String address() {
    return node.address();
  }

  private synchronized Answer answer(Asked asked) {
    if (asked.path().startsWith("/types/sets/")) return sets.answer(asked);
    String path = asked.path().replaceAll("\\?.*", "");
    List<Version> versions = keys.computeIfAbsent(path, key -> new ArrayList<>());
    if (asked.method().equals("GET")) return shown(versions);
    if (!isAsExpected(versions)) return Answer.error(412, "changed");
    boolean isBlind = asked.context().isEmpty();
    TreeSet<String> seen = new TreeSet<>(List.of(asked.context().split("-")));
    boolean keepsSiblings = path.startsWith("/types/siblings/");
    boolean isDelete = asked.method().equals("DELETE");
    versions.removeIf(each ->
        !keepsSiblings || isBlind && isDelete || seen.contains(String.valueOf(each.number())));
    if (!isDelete) versions.add(new Version(++last, asked.body().getBytes(StandardCharsets.UTF_8)));
    return FakeNode.DONE;
  }

  private boolean isAsExpected(List<Version> versions) {
    if (node.headers.containsKey("If-None-Match")) return versions.isEmpty();
    String expected = node.headers.getFirst("X-Riak-If-Not-Modified");
    return expected == null || expected.equals(context(versions));
  }

  private static String context(List<Version> versions) {
    return versions.stream()
        .map(each -> String.valueOf(each.number()))
        .collect(Collectors.joining("-"));
  }

  private static Answer shown(List<Version> versions) {
    if (versions.isEmpty()) return FakeNode.NOT_FOUND;
    String context = context(versions);
    if (versions.size() == 1)
      return new Answer(200, Map.of("X-Riak-Vclock", context), versions.get(0).value());
    StringBuilder body = new StringBuilder();
    for (Version each : versions)
      body.append("\r\n--X\r\nContent-Type: text/plain\r\n\r\n")
          .append(new String(each.value(), StandardCharsets.UTF_8));
    return Answer.of(300, body.append("\r\n--X--\r\n").toString())
        .with("Content-Type", "multipart/mixed; boundary=X")
        .with("X-Riak-Vclock", context);
  }

  @Override
  public void close() {
    node.close();
  }
}
