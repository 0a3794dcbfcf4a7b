package io.gramme.drill;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Creates rings. All have the same names and settings. */
final class RingSteps {

  private static final int MEMBERS = 3;

  private RingSteps() {}

  /** Creates a ring at the other site, or after the loss of all disks at this one. */
  static void createAnother(Scene scene) {
    Site site = scene.is("beside") ? scene.otherSite() : scene.site();
    createFilled(scene.world(), site, scene.random());
  }

  /** Creates a ring with values, siblings, and a random choice of properties. */
  static Ring createFilled(World world, Site site, Random random) {
    Scene scene = new Scene(world, createWithTypes(world, site), "siblings", random);
    PropertySteps.set(scene, Bucket.SINGLE, Map.of("n_val", "1"));
    if (random.nextInt(3) == 0) PropertySteps.change(scene, "replicas");
    DataSteps.write(scene);
    for (String change : List.of("siblings", "quorums", "index", "feed"))
      if (random.nextBoolean()) PropertySteps.change(scene, change);
    return scene.ring();
  }

  static Ring createWithTypes(World world, Site site) {
    Ring ring = create(world, site);
    for (Bucket bucket : world.buckets)
      if (!bucket.typeProperty.isEmpty())
        world
            .commands
            .at(ring)
            .run("types create %s %s", bucket.type, bucket.typeProperty)
            .requireDone();
    new Settling(world, ring).await();
    return ring;
  }

  /** Replaces whatever runs at a site by a new, empty ring. */
  static Ring create(World world, Site site) {
    world.clear(site);
    Ring ring = new Ring(site, world.newHistory(), new Model(world.buckets), world.newPath("ca"));
    for (Host host : site.hosts.subList(0, MEMBERS)) ring.members.put(ring.newId(), host);
    Enrolment enrolment = new Enrolment(world, ring);
    enrolment.launch(ring.members);
    site.ring = Optional.of(ring);
    enrolment.beginAt(ring.members.firstKey());
    world.commands.at(ring).run("create").requireRefusal("Enrol the others");
    enrolment.enrolMembers();
    world.commands.at(ring).run("create").requireDone();
    SecuritySteps.addClientUser(world, ring, "shop");
    new Settling(world, ring).await();
    return ring;
  }
}
