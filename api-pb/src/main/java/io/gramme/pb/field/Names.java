package io.gramme.pb.field;

import com.google.protobuf.ByteString;
import io.gramme.api.keys.KeyRules;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.service.data.Buckets;
import java.util.Optional;

/** Finds the types and buckets that messages name. An absent type is {@code default}. */
public record Names(Buckets buckets) {

  /** A valid name of a type, which need not exist. */
  public static String typeName(boolean isPresent, ByteString type) throws RejectedException {
    if (!isPresent) return Bucket.DEFAULT_TYPE;
    if (type.isEmpty()) throw empty("Type");
    String name = type.toStringUtf8();
    if (!Bucket.isTypeName(name)) throw unknown(name);
    return name;
  }

  /** The name of a type that exists. */
  public String type(boolean isPresent, ByteString type) throws RejectedException {
    String name = typeName(isPresent, type);
    if (buckets.ofType(name).isEmpty()) throw unknown(name);
    return name;
  }

  /** A bucket whose type exists. */
  public NamedBucket bucket(boolean hasType, ByteString type, ByteString bucket)
      throws RejectedException {
    if (bucket.isEmpty()) throw empty("Bucket");
    Blob name = Bytes.blob(bucket);
    Optional<String> problem = KeyRules.bucketProblem(name);
    if (problem.isPresent()) throw new RejectedException(problem.get());
    Bucket named = new Bucket(typeName(hasType, type), name);
    Optional<BucketProperties> properties = buckets.of(named);
    if (properties.isEmpty()) throw unknown(named.type());
    return new NamedBucket(named, properties.get());
  }

  static RejectedException empty(String kind) {
    return new RejectedException(kind + " cannot be zero-length");
  }

  private static RejectedException unknown(String type) {
    return new RejectedException("No bucket-type named '" + new Excerpt(type) + "'");
  }
}
