package io.gramme.cli.copy.importing;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.List;

/**
 * A store whose keys change between runs. An import deletes the keys that it has copied and that
 * the store no longer has. Its {@link #name} identifies the store.
 */
public interface LiveSource extends Source {

  /** The bucket types of the import. */
  List<String> types();

  /** Whether the import includes a bucket, also if the store has no keys in it. */
  boolean includes(Bucket bucket);

  /** The entry of a key that {@link #next} has not returned. A list of keys can miss some. */
  Item.Entry entry(Key key);

  /** The differences in properties that a store finds without items, for a comparison. */
  default List<String> differentProperties() {
    return List.of();
  }
}
