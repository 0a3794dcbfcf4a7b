package io.gramme.pb.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Counts the fields in the bytes of a message, at all depths, without memory for them.
 *
 * @param type of the message
 */
record FieldCount(Descriptor type) {

  /** The limit of the parser. */
  private static final int MAX_DEPTH = 100;

  long in(ByteString message) throws InvalidProtocolBufferException {
    try {
      return count(type, message.newCodedInput(), 0);
    } catch (InvalidProtocolBufferException e) {
      throw e;
    } catch (IOException e) {
      throw new InvalidProtocolBufferException(e);
    }
  }

  private static long count(Descriptor type, CodedInputStream input, int depth) throws IOException {
    if (depth > MAX_DEPTH)
      throw new InvalidProtocolBufferException("more than " + MAX_DEPTH + " nested messages");
    long fields = 0;
    for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
      fields++;
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      if (field != null && isMessage(field, tag)) {
        int outerLimit = input.pushLimit(input.readRawVarint32());
        fields += count(field.getMessageType(), input, depth + 1);
        input.popLimit(outerLimit);
      } else if (!input.skipField(tag)) {
        throw new InvalidProtocolBufferException("a group ends that has not begun");
      }
    }
    return fields;
  }

  private static boolean isMessage(FieldDescriptor field, int tag) {
    return field.getType() == FieldDescriptor.Type.MESSAGE
        && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
  }
}
