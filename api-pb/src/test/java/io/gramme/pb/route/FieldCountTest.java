package io.gramme.pb.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.MapOp;
import io.gramme.pb.wire.PutRequest;
import java.util.Arrays;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class FieldCountTest {

  @Test
  void rejectsAnUnknownFieldUnlessItIsEmpty() throws Exception {
    FieldCount count = new FieldCount(Content.getDescriptor());
    byte ttl = 12 << 3;
    assertThat(count.in(ByteString.copyFrom(new byte[] {ttl, 0}))).isOne();
    assertThatThrownBy(() -> count.in(ByteString.copyFrom(new byte[] {ttl, 60})))
        .hasMessageStartingWith("the field 12 of Content has no effect");
  }

  @Test
  void countsFieldsOfNestedMessagesButNotOfValues() throws Exception {
    Content links =
        Content.newBuilder()
            .addAllLinks(Collections.nCopies(50, Link.getDefaultInstance()))
            .build();
    PutRequest put =
        PutRequest.newBuilder()
            .setContent(links.toBuilder().setValue(links.toByteString()))
            .setW(1)
            .build();
    assertThat(new FieldCount(PutRequest.getDescriptor()).in(put.toByteString())).isEqualTo(53);
  }

  @Test
  void rejectsDeepMessagesAndGroups() {
    MapOp.Builder deep = MapOp.newBuilder();
    MapOp.Builder inner = deep;
    for (int i = 0; i < 60; i++) inner = inner.addUpdatesBuilder().getMapBuilder();
    byte[] groups = new byte[100_000];
    Arrays.fill(groups, (byte) 0x7b);
    FieldCount count = new FieldCount(MapOp.getDescriptor());
    assertThatThrownBy(() -> count.in(deep.build().toByteString()))
        .isInstanceOf(InvalidProtocolBufferException.class);
    assertThatThrownBy(() -> count.in(ByteString.copyFrom(groups)))
        .isInstanceOf(InvalidProtocolBufferException.class);
  }
}
