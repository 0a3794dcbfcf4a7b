package io.gramme.http;

import io.gramme.api.limits.Limits;
import io.gramme.documents.Reload;
import io.gramme.http.admin.SettingsReload;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Settings that never change. */
record FixedReload(Limits limits) implements SettingsReload {

  @Override
  public CompletionStage<AdminResult> reload() {
    return CompletableFuture.completedStage(new AdminResult.Done(new Reload(List.of(), List.of())));
  }
}
