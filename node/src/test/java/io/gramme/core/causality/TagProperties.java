package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

class TagProperties {

  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  @Property
  void isTheDotInBase62(@ForAll long actor, @ForAll @LongRange(min = 1) long counter) {
    byte[] bytes = ByteBuffer.allocate(16).putLong(actor).putLong(counter).array();
    BigInteger decoded = BigInteger.ZERO;
    String text = Tag.of(new Dot(actor, counter)).text();
    for (char digit : text.toCharArray())
      decoded =
          decoded.multiply(BigInteger.valueOf(62)).add(BigInteger.valueOf(DIGITS.indexOf(digit)));
    assertThat(decoded).isEqualTo(new BigInteger(1, bytes));
    assertThat(text).doesNotStartWith("0");
  }
}
