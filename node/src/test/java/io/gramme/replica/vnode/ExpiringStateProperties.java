package io.gramme.replica.vnode;

import static io.gramme.replica.vnode.ExpiringReplica.adding;
import static io.gramme.replica.vnode.ExpiringReplica.removing;
import static io.gramme.replica.vnode.ExpiringReplica.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.datatypes.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The laws of the merge, for what replicas store in random histories of a set that expires. */
@CoreRule
class ExpiringStateProperties {

  private static final int SECONDS = 40;
  private static final int TRIPLES = 30;

  @Property(tries = 500)
  void mergeIsCommutativeAssociativeAndIdempotent(@ForAll long seed) {
    Random random = new Random(seed);
    List<Siblings> stored = history(random);
    for (int i = 0; i < TRIPLES; i++) {
      Siblings one = any(stored, random);
      Siblings two = any(stored, random);
      Siblings three = any(stored, random);
      Siblings both = one.merge(two);
      assertThat(two.merge(one)).as("commutative").isEqualTo(both);
      assertThat(one.merge(two.merge(three))).as("associative").isEqualTo(both.merge(three));
      assertThat(both.merge(one)).as("idempotent").isEqualTo(both);
      assertThat(Siblings.readFrom(ByteReader.of(ByteWriter.bytesOf(both::writeTo))))
          .isEqualTo(both);
    }
  }

  /** The clocks of the replicas differ by seconds. Half of the histories mix both formats. */
  private static List<Siblings> history(Random random) {
    List<ExpiringReplica> replicas =
        Stream.generate(() -> new ExpiringReplica(random.nextLong())).limit(3).toList();
    List<Siblings> stored = new ArrayList<>(List.of(Siblings.NONE));
    boolean isMixed = random.nextBoolean();
    int shortest = random.nextBoolean() ? 1 : 5;
    for (int step = 1; step < SECONDS; step++) {
      int number = random.nextInt(replicas.size());
      ExpiringReplica replica = replicas.get(number);
      replica.writeFormat6(!isMixed || random.nextBoolean());
      int second = step + 2 * number;
      int lifetime = random.nextInt(10) == 0 ? 0 : shortest + random.nextInt(shortest + 3);
      String element = "e" + random.nextInt(4);
      VersionVector read =
          (random.nextBoolean() ? replica.siblings() : any(stored, random)).context();
      switch (random.nextInt(9)) {
        case 0 -> replica.at(second, read, update(new Operation.Delete(), 0));
        case 1 -> replica.at(second, read, removing(element, lifetime));
        case 2 -> replica.scanAt(second);
        case 3, 4 -> replica.receive(any(stored, random));
        case 5 -> replica.replaceAt(second, element, lifetime);
        default -> replica.at(second, VersionVector.EMPTY, adding(element, lifetime));
      }
      stored.add(replica.siblings());
    }
    return stored;
  }

  private static Siblings any(List<Siblings> stored, Random random) {
    return stored.get(random.nextInt(stored.size()));
  }
}
