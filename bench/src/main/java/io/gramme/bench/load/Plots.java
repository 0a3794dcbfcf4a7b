package io.gramme.bench.load;

import io.gramme.bench.ringlab.Chart;
import io.gramme.bench.ringlab.Chart.Axis;
import io.gramme.bench.ringlab.Chart.Form;
import io.gramme.bench.ringlab.Chart.Series;
import io.gramme.bench.ringlab.Curve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Draws measurements: the latency over time, one file per scenario as in Figures 4 and 5 of the
 * paper, and the latency distributions of several scenarios.
 *
 * @param directory created for the first file
 */
record Plots(Path directory) {

  private static final double MIN_MILLIS = 0.1;
  private static final int MAX_CURVES = 5;

  /** Draws {@code SCENARIO.svg} for each scenario, and {@code latency.svg} for the first five. */
  void draw(List<Measurement> measurements) throws IOException {
    Files.createDirectories(directory);
    for (Measurement one : measurements) {
      if (one.timeline().size() > 1) write(one.scenario() + ".svg", overTime(one));
    }
    List<Measurement> curved =
        measurements.stream().filter(one -> one.curve().size() > 1).limit(MAX_CURVES).toList();
    if (!curved.isEmpty()) write("latency.svg", distribution(curved));
  }

  /** Draws {@code ill.svg}. The ticks are the phases of the first run. */
  void drawPhases(List<PhasedRun> runs) throws IOException {
    List<Series> series = new ArrayList<>();
    double last = 0;
    for (PhasedRun run : runs) {
      series.add(
          new Series(
              run.name(),
              new Curve(run.name(), drawable(run.slowestBySecond())),
              Form.LINE,
              series.size()));
      last = Math.max(last, Collections.max(run.boundaries()));
    }
    PhasedRun first = runs.get(0);
    Axis x =
        new Axis(
            "seconds: " + String.join(", ", first.phases().values()),
            0,
            last,
            false,
            first.boundaries());
    Files.createDirectories(directory);
    write(
        "ill.svg",
        new Chart(
            "The slowest request of each second, beside an ill member", x, millis(series), series));
  }

  /** The median and the 99.9th percentile of reads and writes for each second. */
  static Chart overTime(Measurement it) {
    List<Series> series = new ArrayList<>();
    if (it.reads().count() > 0) {
      series.add(line(it, "reads, p50", 0, second -> second.reads().p50()));
      series.add(line(it, "reads, p99.9", 1, second -> second.reads().p999()));
    }
    if (it.writes().count() > 0) {
      series.add(line(it, "writes, p50", 2, second -> second.writes().p50()));
      series.add(line(it, "writes, p99.9", 3, second -> second.writes().p999()));
    }
    double last = it.timeline().get(it.timeline().size() - 1).end();
    return new Chart(
        it.title(), new Axis("seconds", 0, last, false, even(last)), millis(series), series);
  }

  /** The latency that one request in x exceeds. */
  static Chart distribution(List<Measurement> measurements) {
    List<Series> series = new ArrayList<>();
    double rarest = 10;
    for (Measurement one : measurements) {
      Curve curve = new Curve(one.scenario(), drawable(one.curve()));
      series.add(new Series(one.scenario(), curve, Form.LINE, series.size()));
      rarest = Math.max(rarest, one.curve().lastKey());
    }
    Axis x = new Axis("one request in … takes longer", 1, rarest, true, decades(1, rarest));
    return new Chart("Latency", x, millis(series), series);
  }

  private static Series line(
      Measurement it, String name, int colour, ToDoubleFunction<Measurement.Second> value) {
    SortedMap<Double, Double> points = new TreeMap<>();
    for (Measurement.Second second : it.timeline()) {
      points.put(second.end(), value.applyAsDouble(second));
    }
    return new Series(name, new Curve(name, drawable(points)), Form.LINE, colour);
  }

  /** Replaces values near zero, which a logarithmic axis cannot show. */
  private static SortedMap<Double, Double> drawable(SortedMap<Double, Double> points) {
    SortedMap<Double, Double> drawable = new TreeMap<>();
    points.forEach((x, y) -> drawable.put(x, Math.max(MIN_MILLIS, y)));
    return drawable;
  }

  private static Axis millis(List<Series> series) {
    double max = 1;
    for (Series one : series) {
      for (double y : one.curve().points().values()) max = Math.max(max, y);
    }
    double end = Math.pow(10, Math.ceil(Math.log10(max)));
    return new Axis("milliseconds", MIN_MILLIS, end, true, decades(MIN_MILLIS, end));
  }

  private static List<Double> decades(double from, double to) {
    List<Double> decades = new ArrayList<>();
    for (double tick = from; tick <= to * 1.0001; tick *= 10) {
      decades.add(tick < 1 ? tick : (double) Math.round(tick));
    }
    return decades;
  }

  private static List<Double> even(double last) {
    double step = Math.max(1, Math.pow(10, Math.floor(Math.log10(last))));
    if (last / step < 3) step = Math.max(1, step / 5);
    List<Double> ticks = new ArrayList<>();
    for (double tick = 0; tick <= last; tick += step) ticks.add(tick);
    return ticks;
  }

  private void write(String name, Chart chart) throws IOException {
    Files.writeString(directory.resolve(name), chart.svg());
  }
}
