package io.gramme.pb.field;

import com.google.protobuf.ByteString;
import io.gramme.api.keys.KeyRules;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.Optional;

/** The bucket of a request, with its properties at the start of that request. */
public record NamedBucket(Bucket bucket, BucketProperties properties) {

  /** The key of this bucket that a message names. */
  public Key key(ByteString field) throws RejectedException {
    if (field.isEmpty()) throw Names.empty("Key");
    Blob name = Bytes.blob(field);
    Optional<String> problem = KeyRules.keyProblem(name);
    if (problem.isPresent()) throw new RejectedException(problem.get());
    return new Key(bucket, name);
  }

  /** A key of this bucket with a random name. */
  public Key newKey() {
    return new Key(bucket, KeyRules.newName());
  }
}
