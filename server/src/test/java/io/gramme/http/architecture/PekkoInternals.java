package io.gramme.http.architecture;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.properties.CanBeAnnotated;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gramme.cluster.liveness.NodeRefs;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the uses of Pekko that any of its releases may break. The Java compiler accepts them all.
 *
 * <p>A type or member is internal if it has the annotation {@code InternalApi} or {@code
 * InternalStableApi}, is in a package {@code impl} or {@code internal}, or is {@code private[...]}
 * in Scala. So are the paths of Pekko's own actors, which only {@code actorSelection} reaches.
 */
final class PekkoInternals {

  private static final String PEKKO = "org.apache.pekko.";
  private static final Pattern INTERNAL_PACKAGE = Pattern.compile("\\.(impl|internal)\\.");

  private final JavaClasses pekko;

  private PekkoInternals(Set<Class<?>> used) {
    pekko = new ClassFileImporter().importClasses(used);
  }

  /** One text for each use: our file, and Pekko's type or member. */
  static SortedSet<String> usedBy(JavaClasses classes) {
    List<Dependency> dependencies =
        classes.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(it -> isOfPekko(it.getTargetClass()))
            .toList();
    PekkoInternals internals =
        new PekkoInternals(
            dependencies.stream()
                .map(it -> it.getTargetClass().reflect())
                .collect(Collectors.toSet()));
    SortedSet<String> uses = new TreeSet<>();
    for (Dependency it : dependencies) {
      if (internals.isInternal(it.getTargetClass()))
        uses.add(fileOf(it.getOriginClass()) + ": " + fileOf(it.getTargetClass()));
    }
    for (JavaClass type : classes) {
      for (JavaAccess<?> it : type.getAccessesFromSelf()) {
        JavaClass owner = it.getTargetOwner();
        if (isOfPekko(owner)
            && !internals.isInternal(owner)
            && internals.isInternal(it.getTarget())
            && !selectsOurActor(it))
          uses.add(fileOf(type) + ": " + fileOf(owner) + "." + it.getName());
      }
    }
    return uses;
  }

  /** {@link NodeRefs} builds only paths below {@code /user}, where Pekko has no actors. */
  private static boolean selectsOurActor(JavaAccess<?> access) {
    return access.getName().equals("actorSelection")
        && access.getOriginOwner().isEquivalentTo(NodeRefs.class)
        && access.getOrigin().getName().equals("shakeHands");
  }

  private static boolean isOfPekko(JavaClass type) {
    return type.getName().startsWith(PEKKO);
  }

  private static String fileOf(JavaClass type) {
    return type.getName().replaceAll(".*\\.|\\$.*", "");
  }

  private boolean isInternal(JavaClass type) {
    return INTERNAL_PACKAGE.matcher(type.getName()).find()
        || isMarked(pekko.get(type.getName()))
        || ScalaVisibility.isPrivate(type.reflect());
  }

  /** A name counts if all its overloads are internal. */
  private boolean isInternal(AccessTarget member) {
    String name = member.getName();
    List<JavaMember> overloads =
        pekko.get(member.getOwner().getName()).getAllMembers().stream()
            .filter(it -> it.getName().equals(name))
            .toList();
    return name.equals("actorSelection")
        || !overloads.isEmpty() && overloads.stream().allMatch(PekkoInternals::isInternal);
  }

  private static boolean isInternal(JavaMember member) {
    return isMarked(member)
        || ScalaVisibility.isPrivate(member.getOwner().reflect(), member.getName());
  }

  private static boolean isMarked(CanBeAnnotated element) {
    return element.isAnnotatedWith(PEKKO + "annotation.InternalApi")
        || element.isAnnotatedWith(PEKKO + "annotation.InternalStableApi");
  }
}
