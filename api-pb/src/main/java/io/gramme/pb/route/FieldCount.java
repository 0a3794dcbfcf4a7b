package io.gramme.pb.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Counts the fields in the bytes of a message, at all depths, without memory for them. It rejects
 * those that the parser would drop, because they would have no effect.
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
      if (field == null || WireFormat.getTagWireType(tag) != field.getLiteType().getWireType()) {
        skipEmpty(type, tag, input);
      } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        int outerLimit = input.pushLimit(input.readRawVarint32());
        fields += count(field.getMessageType(), input, depth + 1);
        input.popLimit(outerLimit);
      } else if (field.getType() != FieldDescriptor.Type.ENUM) {
        input.skipField(tag);
      } else if (field.getEnumType().findValueByNumber(input.readEnum()) == null) {
        throw new InvalidProtocolBufferException(field.getName() + " has an unknown value");
      }
    }
    return fields;
  }

  /** Some encoders send each field of their version. One that is 0 or empty asks for nothing. */
  private static void skipEmpty(Descriptor type, int tag, CodedInputStream input)
      throws IOException {
    int form = WireFormat.getTagWireType(tag);
    boolean beginsWithNumber =
        form == WireFormat.WIRETYPE_VARINT || form == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    if (!beginsWithNumber || input.readRawVarint64() != 0)
      throw new InvalidProtocolBufferException(
          "the field %d of %s has no effect here; leave it out"
              .formatted(WireFormat.getTagFieldNumber(tag), type.getName()));
  }
}
