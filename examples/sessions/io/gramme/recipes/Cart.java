package io.gramme.recipes;

import io.gramme.client.BucketName;
import io.gramme.client.GrammeClient;
import io.gramme.client.MapFields;
import io.gramme.client.RemoteMap;
import java.util.Map;
import java.util.TreeMap;

/** The cart of one customer: a map with a register for the quantity of each article. */
final class Cart {

  private static final String REGISTER = "_register";

  private final RemoteMap map;

  Cart(GrammeClient client, String customer) {
    map = client.map(BucketName.of("carts").inType("cart-maps"), customer);
  }

  void setQuantity(String article, int quantity) {
    map.update(change -> change.register(article).assign(Integer.toString(quantity)));
  }

  void remove(String article) {
    MapFields read = map.read();
    if (read.register(article).isPresent())
      map.update(read, change -> change.remove(article + REGISTER));
  }

  Map<String, Integer> quantities() {
    MapFields read = map.read();
    Map<String, Integer> quantities = new TreeMap<>();
    for (String field : read.names()) {
      String article = field.substring(0, field.length() - REGISTER.length());
      quantities.put(article, Integer.valueOf(read.register(article).orElseThrow()));
    }
    return quantities;
  }
}
