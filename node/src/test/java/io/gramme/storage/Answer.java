package io.gramme.storage;

import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Records the results that a listener receives. */
public final class Answer implements WriteListener {

  public static final String STORED = "STORED";

  private final List<String> results = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> first = new CompletableFuture<>();

  @Override
  public void stored() {
    tell(STORED);
  }

  @Override
  public void failed(WriteFailure reason) {
    tell(reason.name());
  }

  private void tell(String what) {
    results.add(what);
    first.complete(what);
  }

  public List<String> results() {
    return results;
  }

  /** Waits for the first result. */
  public String await() {
    return first.orTimeout(20, TimeUnit.SECONDS).join();
  }
}
