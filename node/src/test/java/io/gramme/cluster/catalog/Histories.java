package io.gramme.cluster.catalog;

import io.gramme.core.causality.HybridTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * Three nodes that change a catalog, write horizons, receive old states and are restored. Each has
 * a twin that does the same without horizons.
 */
public final class Histories<S extends Catalog<S, E>, E> {

  /** The operations of one kind of catalog. */
  public interface Operations<S> {
    UnaryOperator<S> anyChange(Random random, HybridTime now);

    S withHorizon(S catalog, HybridTime settled, HybridTime now);
  }

  /** A catalog and its twin. */
  public record Pair<S>(S real, S twin) {}

  private final List<Pair<S>> nodes;
  private final List<Pair<S>> backups = new ArrayList<>();
  private final List<HybridTime> settled = new ArrayList<>(Collections.nCopies(3, HybridTime.ZERO));

  public Histories(S empty) {
    nodes = new ArrayList<>(Collections.nCopies(3, new Pair<>(empty, empty)));
    backups.add(nodes.get(0));
  }

  /** Returns the nodes after they have exchanged everything. */
  public List<Pair<S>> run(long seed, Operations<S> operations) {
    Random random = new Random(seed);
    for (int step = 1; step <= 60; step++) {
      HybridTime now = HybridTime.ofMillis(step);
      int node = random.nextInt(3);
      Pair<S> own = nodes.get(node);
      Pair<S> old = backups.get(random.nextInt(backups.size()));
      switch (random.nextInt(12)) {
        case 0, 1 -> receive(node, old);
        case 2 -> {
          exchange();
          Collections.fill(settled, now);
        }
        case 3, 4 ->
            nodes.set(
                node,
                new Pair<>(operations.withHorizon(own.real(), settled.get(node), now), own.twin()));
        case 5 -> {
          exchange();
          nodes.set(node, old);
          receive((node + 1) % 3, old);
          receive(node, nodes.get((node + 2) % 3));
        }
        default -> {
          UnaryOperator<S> change = operations.anyChange(random, now);
          nodes.set(node, new Pair<>(change.apply(own.real()), change.apply(own.twin())));
        }
      }
      backups.add(nodes.get(node));
    }
    exchange();
    return nodes;
  }

  private void exchange() {
    for (int round = 0; round < 2; round++)
      for (int to = 0; to < 3; to++)
        for (int from = 0; from < 3; from++) if (to != from) receive(to, nodes.get(from));
  }

  private void receive(int node, Pair<S> from) {
    Pair<S> own = nodes.get(node);
    nodes.set(node, new Pair<>(merged(own.real(), from.real()), merged(own.twin(), from.twin())));
  }

  private S merged(S own, S other) {
    return own.digest() == other.digest() ? own : own.with(own.wanted(other.encoded()));
  }
}
