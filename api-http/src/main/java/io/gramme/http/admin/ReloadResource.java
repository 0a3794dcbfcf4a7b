package io.gramme.http.admin;

import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import java.util.List;

/**
 * {@code POST /admin/reload}: reads the configuration again. Its status codes are those of {@link
 * OperatorRequests}. Thread-safe.
 */
public final class ReloadResource {

  private final SettingsReload settings;

  public ReloadResource(SettingsReload settings) {
    this.settings = settings;
  }

  public DeferredResponse reload(Request request) {
    return new OperatorRequests(settings.limits())
        .posted(request, List.of(), document -> settings.reload());
  }
}
