package io.gramme.drill;

import java.nio.file.Path;

/** A user, with the folder that {@code user add --out} has written for it. */
record Login(String name, Path folder) {

  /** Adds a user, with permissions on all buckets. */
  static Login add(World world, Ring ring, String name, String permissions) {
    Login login = new Login(name, world.newPath("user"));
    Commands commands = world.commands.at(ring);
    commands.run("user add %s --out %s", name, login.folder).requireDone();
    commands.run("grant %s %s on any", name, permissions).requireDone();
    return login;
  }

  Path authorities() {
    return folder.resolve("ca.pem");
  }

  /** This user at any ring, with the {@code ca.pem} that the clients of that ring have. */
  Caller at(Ring ring) {
    return Caller.trusting(ring.keys.authorities).as(name, Folders.read(secret()).get(0));
  }

  /**
   * The options with which a command acts as this user.
   *
   * @param prefix the beginning of each option
   */
  String options(String prefix) {
    return "%1$sca %2$s %1$suser %3$s %1$ssecret-file %4$s"
        .formatted(prefix, authorities(), name, secret());
  }

  private Path secret() {
    return folder.resolve("secret");
  }
}
