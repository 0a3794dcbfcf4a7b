package io.gramme.bench.load;

import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The requests of a scenario over HTTP. */
final class HttpConversation implements Conversation {

  private static final int CHANGED = 412;

  private final Scenario scenario;
  private final Bodies bodies;
  private final RequestWriter writer;
  private final boolean writeReturnsBody;
  private final ByteBuffer head = ByteBuffer.allocateDirect(RequestWriter.MAX_HEAD_BYTES);
  private final ByteBuffer[] parts = {head, Bodies.NONE};
  private final AnswerParser parser = new AnswerParser();
  private Request.Kind kind = Request.Kind.READ;
  private boolean isUpdate;

  /** Whether the next step of an update is its write. */
  private boolean hasRead;

  HttpConversation(Scenario scenario, Bodies bodies, Optional<SecureAccess> access) {
    this.scenario = scenario;
    this.bodies = bodies;
    this.writer = new RequestWriter(scenario, bodies.length(), access);
    this.writeReturnsBody =
        scenario.write() == WriteForm.INCREMENT
            || scenario.writeQuery().contains("returnbody=true");
  }

  @Override
  public void onOpened() {
    hasRead = false;
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    isUpdate = scenario.write() == WriteForm.UPDATE && !request.kind().reads();
    kind = isUpdate && !hasRead ? Request.Kind.READ : request.kind();
    parser.next();
    if (kind == Request.Kind.QUERY) parser.count("\"");
    if (hasRead) writer.writeIfMatch(request, parser.tag(), head.clear());
    else writer.write(isUpdate ? new Request(kind, request.key()) : request, head.clear());
    head.flip();
    parts[1] = kind.reads() ? Bodies.NONE : bodies.next();
    return parts;
  }

  @Override
  public Progress read(ByteBuffer piece) {
    Progress progress = parser.read(piece);
    if (!isUpdate || progress != Progress.WHOLE) return progress;
    hasRead = !hasRead && error().isEmpty();
    return hasRead || parser.status() == CHANGED ? Progress.AGAIN : progress;
  }

  @Override
  public Optional<String> error() {
    if (parser.status() != expectedStatus()) return Optional.of(String.valueOf(parser.status()));
    if (hasWrongResults()) return Optional.of(Failure.WRONG_NUMBER_OF_RESULTS.text());
    return hasWrongLength() ? Optional.of(Failure.WRONG_LENGTH.text()) : Optional.empty();
  }

  @Override
  public boolean closes() {
    return parser.closes();
  }

  private int expectedStatus() {
    return switch (kind) {
      case READ, QUERY -> 200;
      case READ_ABSENT -> 404;
      case WRITE -> writeReturnsBody ? 200 : 204;
    };
  }

  /** The first text is the name of the list. */
  private boolean hasWrongResults() {
    return kind == Request.Kind.QUERY
        && parser.occurrences() / 2 - 1 != scenario.indexes().results();
  }

  /** The length of a set depends on its context. */
  private boolean hasWrongLength() {
    return kind == Request.Kind.READ
        && !scenario.hasSets()
        && parser.length() != scenario.valueBytes();
  }
}
