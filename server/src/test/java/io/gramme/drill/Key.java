package io.gramme.drill;

/** A key of a ring. */
record Key(Bucket bucket, String name) {

  String path() {
    return bucket.path() + "/keys/" + name;
  }

  /** The path at which a client reads and updates it. */
  String updatePath() {
    return bucket.form == Bucket.Form.VALUES ? path() : bucket.path() + "/datatypes/" + name;
  }

  String replicaPath() {
    return "/internal/replica?type=%s&bucket=%s&key=%s".formatted(bucket.type, bucket, name);
  }

  @Override
  public String toString() {
    return bucket + "/" + name;
  }
}
