package io.gramme.bench.ringlab;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Creates rings with every partitioning strategy of the paper (§6.2), compares their balance with
 * the paper's figures, and computes the cost of membership in large rings.
 *
 * <p>Exit codes: 0 if all curves are within the tolerance, 1 if not, 2 for invalid arguments or if
 * a file cannot be written.
 */
@Command(
    name = "ring-lab",
    mixinStandardHelpOptions = true,
    description = {
      "Creates rings with strategies 1, 2 and 3 of the Dynamo paper (section 6.2), a fourth"
          + " strategy,",
      "and Gramme's own rule. Compares their balance with Figures 6 and 8 of the paper, and"
          + " computes the",
      "cost of membership in large rings. Exits with 0 only if all curves are within 0.03 of the",
      "paper's."
    })
public final class RingLab implements Callable<Integer> {

  /** The allowed difference from the values of the paper, which were read from a figure. */
  static final double TOLERANCE = 0.03;

  private static final int MAX_RINGS = 10_000;
  private static final int RINGS_PER_FIGURE_6_RING = 2;
  private static final int RINGS_PER_POPULAR_RING = 8;
  private static final int POPULAR_KEYS = 100_000;
  private static final int POPULAR_ENTRIES = 1920;

  /**
   * The required efficiency of the cost comparison. No strategy reaches or misses it by a small
   * margin, which would change its number of tokens by a factor of two.
   */
  private static final double REQUIRED_EFFICIENCY = 0.86;

  private static final double[] EXPONENTS = {0, .5, .7, Figure6.EXPONENT, 1};

  @Spec private CommandSpec spec;

  @Option(names = "--svg", paramLabel = "DIR", description = "draw figure-8.svg and figure-6.svg")
  private List<Path> svg = List.of();

  @Option(
      names = "--rings",
      paramLabel = "N",
      description = "rings per value of Figure 8, 1 to 10000 (default: ${DEFAULT-VALUE})")
  private int rings = 320;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "of all random numbers (default: ${DEFAULT-VALUE})")
  private long seed = 1;

  @Option(
      names = "--sizes",
      paramLabel = "N",
      split = ",",
      description = "nodes of the rings in the cost comparison, 4 to 10000 (default: 1000,10000)")
  private List<Integer> sizes = List.of(1_000, 10_000);

  @Override
  public Integer call() {
    if (rings < 1 || rings > MAX_RINGS)
      throw new ParameterException(spec.commandLine(), "--rings must be 1 to " + MAX_RINGS);
    List<MembershipCosts> sizesToCompare = costs();
    try {
      return run(new Report(spec.commandLine().getOut()), sizesToCompare);
    } catch (UncheckedIOException e) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("cannot write the drawings: " + e.getCause().getMessage());
      return 2;
    }
  }

  private List<MembershipCosts> costs() {
    try {
      return sizes.stream()
          .map(nodes -> new MembershipCosts(nodes, REQUIRED_EFFICIENCY, seed))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private int run(Report report, List<MembershipCosts> sizesToCompare) {
    Figure8 figure8 = new Figure8(rings, seed);
    List<Curve> curves = figure8.curves();
    Curve claimed = figure8.claimed();
    report.figure8(curves, claimed, rings);
    int fewer = Math.max(1, rings / RINGS_PER_POPULAR_RING);
    Popularity popularity = new Popularity(fewer, POPULAR_KEYS, POPULAR_ENTRIES, seed);
    report.popularity(popularity, popular(popularity));
    fewer = Math.max(1, rings / RINGS_PER_FIGURE_6_RING);
    Figure6 figure6 = new Figure6(fewer, seed);
    Curve imbalance = figure6.curve();
    report.figure6(imbalance, fewer);
    for (Path directory : svg) {
      Drawings drawings = new Drawings(directory);
      drawings.write("figure-8.svg", Drawings.figure8(curves, claimed));
      drawings.write("figure-6.svg", Drawings.figure6(imbalance));
    }
    for (MembershipCosts costs : sizesToCompare) report.costs(costs, costs.all());
    if (!sizesToCompare.isEmpty()) report.legend();
    List<CurveFit> fits = new ArrayList<>(Figure8.fits(curves, TOLERANCE));
    fits.add(Figure6.fit(imbalance, TOLERANCE));
    report.fits(fits);
    return fits.stream().allMatch(CurveFit::within) ? 0 : 1;
  }

  private static List<Curve> popular(Popularity popularity) {
    return Figure8.CANDIDATES.stream().map(one -> popularity.curve(one, EXPONENTS)).toList();
  }
}
