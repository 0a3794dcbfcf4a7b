package io.gramme.http.route;

import io.gramme.api.limits.Limits;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.http.admin.BackupResource;
import io.gramme.http.admin.ConnectBackResource;
import io.gramme.http.admin.ReloadResource;
import io.gramme.http.admin.RingKeyResource;
import io.gramme.http.admin.RingResource;
import io.gramme.http.admin.SecurityCounts;
import io.gramme.http.admin.SecurityResource;
import io.gramme.http.admin.UserResource;
import io.gramme.http.batch.BatchResource;
import io.gramme.http.batch.KeyWindows;
import io.gramme.http.bucket.ChangesResource;
import io.gramme.http.bucket.ListingResource;
import io.gramme.http.bucket.PropertiesResource;
import io.gramme.http.bucket.RangesResource;
import io.gramme.http.bucket.RecordsResource;
import io.gramme.http.bucket.RestoreResource;
import io.gramme.http.bucket.TypesResource;
import io.gramme.http.exchange.Response;
import io.gramme.http.metrics.MetricsResource;
import io.gramme.http.page.OperatorsPage;
import io.gramme.http.query.QueryResource;
import io.gramme.http.system.OverviewResource;
import io.gramme.http.system.SystemResource;
import java.util.Optional;

/**
 * The resources of a node, for one set of limits. Thread-safe.
 *
 * @param page empty if the node does not serve the operators' page
 */
public record Resources(
    Services services,
    KeyResources keys,
    ListingResource listing,
    QueryResource queries,
    ChangesResource feeds,
    RecordsResource records,
    RangesResource ranges,
    BatchResource batches,
    PropertiesResource properties,
    TypesResource types,
    SystemResource system,
    OverviewResource overview,
    MetricsResource metrics,
    RingResource ring,
    BackupResource backups,
    RestoreResource restore,
    UserResource users,
    SecurityResource security,
    RingKeyResource ringKey,
    ReloadResource reload,
    ConnectBackResource connectBack,
    Optional<OperatorsPage> page) {

  /**
   * @param counts the counts for operators
   * @param operatorPort the operator port; 0 if there is none
   * @param memory the memory budget for requests and responses
   */
  public static Resources of(
      Services services,
      SecurityCounts counts,
      int operatorPort,
      boolean hasPage,
      Limits limits,
      MemoryBudget memory) {
    PropertiesResource properties =
        new PropertiesResource(services.buckets(), services.listing(), services.bulk(), limits);
    TypesResource types = new TypesResource(services.buckets(), properties);
    KeyWindows windows = new KeyWindows(memory.responses());
    return new Resources(
        services,
        KeyResources.of(services.store(), limits),
        new ListingResource(services.listing(), limits, memory.responses()),
        new QueryResource(
            services.queries(),
            services.store(),
            services.bulk(),
            windows,
            limits,
            memory.responses()),
        new ChangesResource(services.feeds(), services.store()::nowMillis, limits),
        new RecordsResource(services.store(), services.bulk(), services.admin(), limits, windows),
        new RangesResource(services.bulk(), memory.responses()),
        new BatchResource(
            services.store(), services.bulk(), windows, services.metrics().requests(), limits),
        properties,
        types,
        new SystemResource(services.admin(), operatorPort, memory, counts),
        new OverviewResource(services.admin(), services.overview(), operatorPort),
        new MetricsResource(services.metrics()),
        new RingResource(services.ring(), limits),
        new BackupResource(services.backups(), limits),
        new RestoreResource(services.buckets(), properties, types, services.listing()),
        new UserResource(services.security().access(), limits),
        new SecurityResource(services.security(), services.admin(), counts, limits),
        new RingKeyResource(services.security().keys(), limits),
        new ReloadResource(services.reload()),
        new ConnectBackResource(),
        hasPage ? Optional.of(new OperatorsPage()) : Optional.empty());
  }

  /** 503 until the node has the buckets, users and levels of its ring. */
  Optional<Response> incomplete() {
    return services.admin().isComplete() ? Optional.empty() : Optional.of(system.notReady());
  }

  RestoreFence fence() {
    return new RestoreFence(services.buckets().restoreMark());
  }

  /** 503 until the node has a ring. */
  Optional<Response> withoutRing() {
    return services.admin().ringEpoch() == 0 ? Optional.of(system.notReady()) : Optional.empty();
  }

  /** 404 if the node does not serve the operators' page. */
  Optional<Response> withoutPage() {
    return page.isPresent() ? Optional.empty() : Optional.of(Response.noSuchResource());
  }
}
