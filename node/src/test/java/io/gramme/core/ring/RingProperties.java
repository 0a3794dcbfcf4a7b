package io.gramme.core.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.PreferenceOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class RingProperties {

  @Property(tries = 100)
  void primariesAreNextOwnersWithoutZones(
      @ForAll long seed,
      @ForAll @IntRange(min = 6, max = 60) int nodes,
      @ForAll @IntRange(min = 1, max = 5) int n) {
    RingVersion version = RingVersion.first(new Memberships(seed, nodes, 1, false).now(), 64, n);
    Ring ring = Ring.of(version);
    for (int p = 0; p < 64; p++) {
      List<NodeId> next = new ArrayList<>();
      for (int i = 0; i < n; i++) next.add(version.owners().get((p + i) % 64));
      assertThat(ring.replicaNodes(p, n)).isEqualTo(next);
    }
  }

  @Property(tries = 100)
  void preferenceListHasEachMemberOnceAndStartsWithOwner(
      @ForAll long seed,
      @ForAll @IntRange(min = 1, max = 400) int nodes,
      @ForAll @IntRange(min = 1, max = 5) int zones) {
    RingVersion version =
        RingVersion.first(new Memberships(seed, nodes, zones, false).now(), 64, 3);
    Ring ring = Ring.of(version);
    Set<NodeId> all = version.members().stream().map(Member::id).collect(Collectors.toSet());
    for (int p = 0; p < 64; p++) {
      assertThat(ring.preferenceList(p)).hasSize(all.size());
      assertThat(new HashSet<>(ring.preferenceList(p)).equals(all)).isTrue();
      assertThat(ring.preferenceList(p).get(0)).isEqualTo(ring.owner(p));
    }
  }

  @Property(tries = 50)
  void allQueriesAgreeOnPreferenceList(
      @ForAll long seed, @ForAll @IntRange(min = 100, max = 400) int nodes) {
    RingVersion version = RingVersion.first(new Memberships(seed, nodes, 3, false).now(), 64, 3);
    Ring ring = Ring.of(version);
    for (int p = 0; p < 64; p += 8) {
      List<NodeId> list = ring.preferenceList(p);
      for (int i = 0; i < nodes; i++) assertThat(ring.rank(p, list.get(i))).isEqualTo(i);
      assertThat(ring.rank(p, new NodeId("unknown"))).isEqualTo(Integer.MAX_VALUE);
      assertThat(List.copyOf(list.subList(3, nodes)))
          .isEqualTo(new ArrayList<>(list).subList(3, nodes));
    }
  }

  @Property(tries = 50)
  void listContinuesByIdAfterComputedPart(
      @ForAll long seed, @ForAll @IntRange(min = 200, max = 400) int nodes) {
    RingVersion version = RingVersion.first(new Memberships(seed, nodes, 3, false).now(), 64, 3);
    Ring ring = Ring.of(version);
    for (int p = 0; p < 64; p++) {
      List<NodeId> list = ring.preferenceList(p);
      assertThat(list.subList(PreferenceOrder.MAX_COMPUTED, nodes)).isSorted();
    }
  }

  @Property(tries = 100)
  void everyPrefixUsesAsManyZonesAsPossible(
      @ForAll long seed,
      @ForAll @IntRange(min = 1, max = 60) int nodes,
      @ForAll @IntRange(min = 1, max = 5) int zones) {
    RingVersion version = RingVersion.first(new Memberships(seed, nodes, zones, true).now(), 64, 3);
    Ring ring = Ring.of(version);
    Map<NodeId, String> zoneOf = new HashMap<>();
    Map<String, Integer> sizes = new HashMap<>();
    for (Member member : version.members()) {
      zoneOf.put(member.id(), member.zone());
      sizes.merge(member.zone(), 1, Integer::sum);
    }
    for (int p = 0; p < 64; p++) {
      Map<String, Integer> taken = new HashMap<>();
      for (NodeId node : ring.preferenceList(p)) {
        String zone = zoneOf.get(node);
        int before = taken.merge(zone, 1, Integer::sum) - 1;
        // No skipped zone has fewer members in the list and another member left.
        assertThat(sizes.keySet())
            .allMatch(other ->
                taken.getOrDefault(other, 0) >= before
                    || taken.getOrDefault(other, 0).equals(sizes.get(other)));
      }
    }
  }
}
