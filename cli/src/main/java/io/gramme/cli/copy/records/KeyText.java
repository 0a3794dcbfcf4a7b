package io.gramme.cli.copy.records;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;

/** The name of a key in the reports of imports and exports. */
public record KeyText(Key key) {

  /** The arguments with which {@code get} reads the key. */
  public String arguments() {
    String type = key.bucket().type();
    return type.equals("default") ? path() : "--type " + type + " " + path();
  }

  /** The bucket and the key. */
  public String path() {
    return shown(key.bucket().name()) + "/" + shown(key.name());
  }

  /** A name that is no UTF-8 would look like others. */
  private static String shown(Blob name) {
    return Blob.utf8(name.text()).equals(name) ? name.text() : PercentCode.encode(name);
  }
}
