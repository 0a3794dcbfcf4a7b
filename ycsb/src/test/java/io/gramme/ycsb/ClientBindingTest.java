package io.gramme.ycsb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import site.ycsb.Status;
import site.ycsb.measurements.Measurements;
import site.ycsb.measurements.exporter.TextMeasurementsExporter;
import site.ycsb.workloads.CoreWorkload;

/** YCSB's own workload and its integrity check, with both bindings and a store in memory. */
@Tag("tools")
class ClientBindingTest {

  private static final int RECORDS = 50;
  private static final int OPERATIONS = 200;

  @BeforeAll
  static void startMeasurements() {
    Measurements.setProperties(new Properties());
  }

  static List<ClientBinding> bindings() {
    return List.of(new GrammeBinding(), new MapBinding());
  }

  @ParameterizedTest
  @MethodSource("bindings")
  void readsWhatItHasWritten(ClientBinding binding) throws Exception {
    try (MemoryNode node = new MemoryNode(value -> value)) {
      int correct = checked(Status.OK);
      int wrong = checked(Status.UNEXPECTED_STATE);
      run(binding, node);
      assertThat(checked(Status.OK)).isGreaterThan(correct + OPERATIONS / 3);
      assertThat(checked(Status.UNEXPECTED_STATE)).isEqualTo(wrong);
    }
  }

  @Test
  void integrityCheckFindsChangedValue() throws Exception {
    try (MemoryNode node = new MemoryNode(ClientBindingTest::withOtherEnd)) {
      int before = checked(Status.UNEXPECTED_STATE);
      run(new GrammeBinding(), node);
      assertThat(checked(Status.UNEXPECTED_STATE)).isGreaterThan(before);
    }
  }

  private static byte[] withOtherEnd(byte[] value) {
    value[value.length - 1]++;
    return value;
  }

  /** Stores the records, then reads, updates and inserts some. */
  private static void run(ClientBinding binding, MemoryNode node) throws Exception {
    Properties properties = new Properties();
    properties.putAll(
        Map.of(
            ClientBinding.NODES,
            node.address(),
            "recordcount",
            "" + RECORDS,
            "operationcount",
            "" + OPERATIONS,
            "dataintegrity",
            "true",
            "readproportion",
            "0.5",
            "updateproportion",
            "0.2",
            "insertproportion",
            "0.1",
            "readmodifywriteproportion",
            "0.2"));
    CoreWorkload workload = new CoreWorkload();
    workload.init(properties);
    Object thread = workload.initThread(properties, 0, 1);
    binding.setProperties(properties);
    binding.init();
    try {
      for (int i = 0; i < RECORDS; i++) assertThat(workload.doInsert(binding, thread)).isTrue();
      for (int i = 0; i < OPERATIONS; i++) workload.doTransaction(binding, thread);
    } finally {
      binding.cleanup();
    }
  }

  /** The number of records that YCSB has checked with this result, in all tests of this JVM. */
  private static int checked(Status result) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TextMeasurementsExporter exporter = new TextMeasurementsExporter(out)) {
      Measurements.getMeasurements().exportMeasurements(exporter);
    }
    return Pattern.compile("\\[VERIFY\\], Return=" + result.getName() + ", (\\d+)")
        .matcher(out.toString(StandardCharsets.UTF_8))
        .results()
        .mapToInt(count -> Integer.parseInt(count.group(1)))
        .sum();
  }
}
