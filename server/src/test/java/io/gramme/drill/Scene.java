package io.gramme.drill;

import io.gramme.cli.session.ObjectRequest;
import java.util.Collection;
import java.util.Random;
import java.util.function.Predicate;

/**
 * What a step works with.
 *
 * @param ring the ring at which it begins
 * @param variant one of those of its {@link Kind}
 * @param random the source of all its further choices
 */
record Scene(World world, Ring ring, String variant, Random random) {

  boolean is(String name) {
    return variant.equals(name);
  }

  Scene at(Ring other) {
    return new Scene(world, other, variant, random);
  }

  Site site() {
    return ring.site;
  }

  Site otherSite() {
    return world.otherThan(ring.site);
  }

  Model model() {
    return ring.model;
  }

  <T> T one(Collection<T> choices) {
    return Dice.one(random, choices);
  }

  /** The stopped member, or else any, so that no second member is away. */
  String victim() {
    String any = one(ring.members.keySet());
    return ring.stopped().orElse(any);
  }

  Enrolment enrolment() {
    return new Enrolment(world, ring);
  }

  Client client() {
    return new Client(ring, one(ring.running()));
  }

  /** Runs a command at any running member. Unless that is the first, a certificate is the proof. */
  Outcome atRing(String format, Object... arguments) {
    return atRing(any -> false, format.formatted(arguments));
  }

  Outcome atRing(Predicate<ObjectRequest> interruption, String command) {
    String node = ring.address(one(ring.running()));
    return world.commands.at(ring).run(ring, interruption, command + " --node " + node);
  }

  /** Selects a write at which the variant {@code interrupted} ends its command. */
  Predicate<ObjectRequest> interruption(int writes) {
    return is("interrupted") ? Commands.atWrite(1 + random.nextInt(writes)) : any -> false;
  }

  void note(String format, Object... arguments) {
    world.transcript.add(format, arguments);
  }

  /** Notes a fault after which the run can continue. */
  void report(String format, Object... arguments) {
    world.transcript.report(format, arguments);
  }

  /** Starts the stopped member, if there is one, and audits the ring. */
  void makeWhole() {
    if (ring.isWhole()) return;
    enrolment().startStopped();
    world.audit(ring);
  }

  /**
   * Judges a command that has failed, which only the stopped member can excuse. The operator then
   * starts that member for another attempt, or leaves both to later steps.
   */
  boolean repeatsAfter(Outcome failure, Collection<Bucket> buckets) {
    Fault.require(buckets.stream().anyMatch(ring::mayLackQuorum), "%s", failure);
    if (random.nextBoolean()) return false;
    makeWhole();
    return true;
  }
}
