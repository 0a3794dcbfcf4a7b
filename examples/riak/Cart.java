// Adds the article in the argument to a cart: reads its siblings, merges them, and writes the
// result.
import com.basho.riak.client.api.RiakClient;
import com.basho.riak.client.api.commands.kv.*;
import com.basho.riak.client.core.query.*;
import com.basho.riak.client.core.util.BinaryValue;
import java.util.*;

class Cart {
  public static void main(String[] articles) throws Exception {
    RiakClient client = RiakClient.newClient(8087, "127.0.0.1");
    Location key = new Location(new Namespace("siblings", "carts"), "fay");
    FetchValue.Response read = client.execute(new FetchValue.Builder(key).build());

    Set<String> cart = new TreeSet<>(List.of(articles));
    for (RiakObject sibling : read.getValues())
      if (!sibling.isDeleted()) cart.addAll(List.of(sibling.getValue().toStringUtf8().split(",")));

    RiakObject merged = new RiakObject().setContentType("text/plain");
    merged.setValue(BinaryValue.createFromUtf8(String.join(",", cart)));
    merged.setVClock(read.getVectorClock());
    client.execute(new StoreValue.Builder(merged).withLocation(key).build());
    System.out.println(cart);
    client.shutdown().get();
  }
}
