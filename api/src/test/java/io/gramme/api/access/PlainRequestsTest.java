package io.gramme.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PlainRequestsTest {

  private static final long START = Long.MAX_VALUE - 1;

  private final PlainRequests requests = new PlainRequests(START);

  private static long after(int minutes) {
    return START + Duration.ofMinutes(minutes).toNanos();
  }

  private void add(int last, int minutes) throws UnknownHostException {
    InetAddress client = InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) last});
    requests.add(client, after(minutes));
  }

  @Test
  void countsRequestsOfLastHour() throws Exception {
    add(1, 0);
    add(2, 30);
    add(2, 59);
    assertThat(requests.report(after(59)).count()).isEqualTo(3);
    assertThat(requests.report(after(59)).addresses()).containsExactly("10.0.0.1", "10.0.0.2");
    assertThat(requests.report(after(60)).count()).isEqualTo(2);
    assertThat(requests.report(after(60)).addresses()).containsExactly("10.0.0.2");
    assertThat(requests.report(after(120)).count()).isZero();
    add(3, 120);
    assertThat(requests.report(after(121)).count()).isEqualTo(1);
  }

  @Test
  void limitsAddresses() throws Exception {
    for (int i = 0; i < 250; i++) add(i, i / 100);
    assertThat(requests.report(after(5)).count()).isEqualTo(250);
    assertThat(requests.report(after(5)).addresses()).hasSize(PlainRequests.MAX_ADDRESSES);
  }
}
