package io.gramme.bench.load;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gramme.bench.load.Outcomes.Failure;
import io.gramme.bench.pb.Frame;
import io.gramme.bench.pb.FrameParser;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetDataTypeResponse;
import io.gramme.pb.wire.GetResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The requests of a scenario through the Protocol Buffers port. */
final class FrameConversation implements Conversation {

  /** The rest of an error's text can name a key, which would make each error a new kind. */
  private static final int MAX_ERROR_CHARS = 24;

  private final Scenario scenario;
  private final RequestFrames requests;
  private FrameParser parser = new FrameParser();
  private Request.Kind kind = Request.Kind.READ;
  private Optional<String> error = Optional.empty();

  FrameConversation(Scenario scenario, Bodies bodies) {
    this.scenario = scenario;
    this.requests = new RequestFrames(scenario, bodies);
  }

  @Override
  public ByteBuffer[] begin(Request request) {
    kind = request.kind();
    parser = new FrameParser();
    return new ByteBuffer[] {ByteBuffer.wrap(requests.of(request).bytes())};
  }

  @Override
  public Progress read(ByteBuffer piece) {
    try {
      Optional<Frame> read = parser.read(piece);
      if (read.isEmpty()) return Progress.MORE;
      Frame response = read.get();
      if (response.isError()) error = Optional.of(shortened(response.errorText()));
      else if (!response.isResponseTo(requests.code(kind))) return Progress.MALFORMED;
      else if (!kind.reads() || hasStoredLength(response)) error = Optional.empty();
      else error = Optional.of(Failure.WRONG_LENGTH.text());
      return Progress.WHOLE;
    } catch (IOException e) {
      return Progress.MALFORMED;
    }
  }

  @Override
  public Optional<String> error() {
    return error;
  }

  @Override
  public boolean closes() {
    return false;
  }

  /** Whether a read returns one value of the scenario's length, a set, or nothing if absent. */
  private boolean hasStoredLength(Frame response) throws InvalidProtocolBufferException {
    boolean exists = kind == Request.Kind.READ;
    if (scenario.hasSets())
      return GetDataTypeResponse.parseFrom(response.message()).hasValue() == exists;
    List<Content> values = GetResponse.parseFrom(response.message()).getContentList();
    if (!exists) return values.isEmpty();
    return values.size() == 1 && values.get(0).getValue().size() == scenario.valueBytes();
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_ERROR_CHARS));
  }
}
