package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import java.util.List;

/** Damages entries of a directory, like a failing disk. For tests of other packages. */
public record BrokenDisk(DataDirectory directory) {

  private static final byte[] GARBAGE = {1, 2, 3, 4, 5, 6};

  /** Writes a hint with a wrong checksum. */
  public void breakHint(NodeId target, int partition, Key key) {
    write(new HintKey(target, partition, key).toBytes());
  }

  /** Writes a damaged hint without a readable partition. */
  public void breakHint(NodeId target) {
    write(HintKey.firstOf(EntryKind.HINT, target));
  }

  private void write(byte[] key) {
    Answer answer = new Answer();
    directory.writer().submit(List.of(new EntryChange.Put(key, GARBAGE)), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }
}
