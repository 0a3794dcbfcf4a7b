package io.gramme.storage.records;

import static io.gramme.storage.Cart.deleted;
import static io.gramme.storage.Cart.expiring;
import static io.gramme.storage.Cart.holding;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.Answer;
import io.gramme.storage.BootId;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.HintStore.Hint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The format on disk. A change here requires another format number. */
class EntryBytesTest {

  private static final Key ODD_KEY =
      new Key(new Bucket("siblings", Blob.wrap(new byte[] {0, 1})), Blob.wrap(new byte[] {0, -1}));

  private static final String INDEX =
      "00000003690302bfc827935419e264656661756c740073686f70000163617274"
          + " 14261ea27d01895a756f760b";
  private static final String VOID_LEAVES = "000000036c0100000000 3aca8891";
  private static final String RECORD =
      "000000037264656661756c740073686f70000163617274"
          + " 96eee86b02000000000000000700000000000000010203000100000000000000010200000000000100"
          + "0000000a746578742f706c61696e00046d696c6b";
  private static final String INDEX_OF_TOMBSTONE =
      "0000000369025887a18f08a538cd7369626c696e67730000ff01000100ff" + " 2f7652d136ffa130f5295c76";
  private static final String RECORD_OF_TOMBSTONE =
      "00000003727369626c696e67730000ff01000100ff"
          + " 5087bd490200000000000000070000000000000001d3090200010000000000000001d3090000000004"
          + "d200000001";
  private static final String TOMBSTONE =
      "000000037400000000000004d27369626c696e67730000ff01000100ff b3dd1596";
  private static final String EXPIRY =
      "000000036500000000000008ba64656661756c740073686f70000163617274 694bf0d2";
  private static final String RECORD_THAT_EXPIRES =
      "000000037264656661756c740073686f70000163617274"
          + " 9e14dc520200000000000000070000000000000001d3090300010000000000000001d3090000000004"
          + "d200000002ba110a746578742f706c61696e00096974656d2031323334";
  private static final String HINT =
      "68626f62000000000564656661756c740073686f70000163617274"
          + " 7a000dab00000000000004d20200000000000000070000000000000001020300010000000000000001"
          + "02000000000001000000000a746578742f706c61696e00046d696c6b";
  private static final String PENDING_REPAIR_ENTRY = "6f626f62000000012c 405fe339";
  private static final String COUNTED = "0000000363 270c3d170000000000000002";

  private final Scratch scratch = Scratch.create();
  private final DataDirectory directory =
      TestDirectory.at(scratch.at("data"), EngineContract.SMALL.withEngine(EngineChoice.MEMORY))
          .node(new NodeId("ann"))
          .randomness(() -> 7)
          .open();

  @AfterEach
  void close() {
    directory.close();
    scratch.close();
  }

  @Test
  void writesRecordWithIndexEntry() {
    put(Cart.CART, holding(1, "milk"));
    assertThat(entries()).containsExactly(INDEX, VOID_LEAVES, RECORD);
  }

  @Test
  void writesTombstoneWithTimeEntry() {
    put(ODD_KEY, deleted(1_234, 2));
    assertThat(entries())
        .containsExactly(INDEX_OF_TOMBSTONE, VOID_LEAVES, RECORD_OF_TOMBSTONE, TOMBSTONE);
  }

  @Test
  void writesExpiringValueWithTimeEntry() {
    put(Cart.CART, expiring(1_234, 3));
    assertThat(entries()).startsWith(EXPIRY).endsWith(RECORD_THAT_EXPIRES);
  }

  @Test
  void writesTermsAfterAllPartitions() {
    put(Cart.CART, holding(1, Cart.tagged("n_int", "-12, 0, 7").expiring(new Expiry.At(9))));
    String index = "7fffffff5864656661756c740073686f7000016e5f696e740001";
    assertThat(entries().stream().map(line -> line.replaceFirst(" .{8}", " ")))
        .endsWith(
            index + "7dcecd000163617274000100000003 0000000000000009",
            index + "80000163617274000100000003 0000000000000009",
            index + "8137000163617274000100000003 0000000000000009");
  }

  @Test
  void writesHintAndPendingRepairByTarget() {
    NodeId target = new NodeId("bob");
    Answer answer = new Answer();
    directory
        .hints()
        .put(target, 5, Cart.CART, new Hint(holding(1, "milk"), 1_234), Durability.OS, answer);
    answer.await();
    Answer repair = new Answer();
    directory.hints().requireRepair(target, 300, repair);
    repair.await();
    assertThat(entries()).containsExactly(HINT, PENDING_REPAIR_ENTRY);
  }

  @Test
  void writesStartOfLastTreeRebuild() {
    byte[] key = EntryKind.COUNTED.firstOf(3);
    EntryChange.Put counted = ChecksummedValue.ofLong(2).under(key);
    assertThat(line(counted.key(), counted.value())).isEqualTo(COUNTED);
  }

  @Test
  void readsEntriesOfThisFormat() {
    assertThat(PartitionEntries.decodedRecord(keyOf(RECORD), valueOf(RECORD)))
        .isEqualTo(holding(1, "milk"));
    assertThat(StoredKey.fromBytes(keyOf(RECORD))).isEqualTo(new StoredKey(3, Cart.CART));
    assertThat(TimeIndexKey.fromBytes(EntryKind.TOMBSTONE, keyOf(TOMBSTONE)))
        .isEqualTo(new TimeIndexKey(EntryKind.TOMBSTONE, 3, 1_234, ODD_KEY));
    assertThat(TimeIndexKey.fromBytes(EntryKind.EXPIRY, keyOf(EXPIRY)))
        .isEqualTo(new TimeIndexKey(EntryKind.EXPIRY, 3, 2_234, Cart.CART));
    assertThat(
            PartitionEntries.decodedRecord(
                keyOf(RECORD_THAT_EXPIRES), valueOf(RECORD_THAT_EXPIRES)))
        .isEqualTo(expiring(1_234, 3));
    assertThat(HintEntry.fromBytes(keyOf(HINT), valueOf(HINT)))
        .isEqualTo(
            new HintEntry(
                new HintKey(new NodeId("bob"), 5, Cart.CART), new Hint(holding(1, "milk"), 1_234)));
    assertThat(ChecksummedValue.readLong(keyOf(COUNTED), valueOf(COUNTED))).isEqualTo(2);
  }

  @Test
  void writesVoterEntry() {
    Answer answer = new Answer();
    directory.store(3).putVoterEntry(new VoterEntry(1 << 20, HybridTime.ZERO, 9), answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
    assertThat(entries()).containsExactly("0000000376 b0dc48c300000000001000000000000000000009");
  }

  @Test
  void writesIdentityAsTextWithChecksum() throws IOException {
    DurableFile file = new DurableFile(scratch.at("identity"));
    new DirectoryIdentity(
            new NodeId("ann"), 9, 2, 7, true, false, new BootId("monday"), DiskFormat.SHARED)
        .writeTo(file);
    assertThat(file.text())
        .isEqualTo(
            """
            format=5
            node=ann
            directory=0000000000000009
            starts=2
            incarnation=0000000000000007
            clean=true
            suspect=false
            boot=monday
            checksum=bcab8c4c
            """);
  }

  private static byte[] keyOf(String line) {
    return HexFormat.of().parseHex(line.substring(0, line.indexOf(' ')));
  }

  private static byte[] valueOf(String line) {
    return HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1));
  }

  private void put(Key key, LocalRecord record) {
    Answer answer = new Answer();
    directory.store(3).put(key, LocalRecord.NONE, record, Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private List<String> entries() {
    List<String> lines = new ArrayList<>();
    directory
        .writer()
        .scan(new byte[0], new byte[] {-1}, (key, value) -> lines.add(line(key, value)));
    return lines;
  }

  private static String line(byte[] key, byte[] value) {
    return HexFormat.of().formatHex(key) + " " + HexFormat.of().formatHex(value);
  }
}
