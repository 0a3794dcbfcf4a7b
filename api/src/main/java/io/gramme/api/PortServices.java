package io.gramme.api;

import io.gramme.api.limits.Limits;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.metrics.Metrics;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.listing.Listing;
import io.gramme.service.query.Queries;
import io.gramme.service.status.Admin;
import java.util.function.Supplier;

/**
 * The services of a node that its binary ports use.
 *
 * @param store single keys
 * @param bulk many keys at once
 * @param listing lists of keys and buckets
 * @param queries index queries
 * @param buckets bucket properties
 * @param admin the description of the node
 * @param shared the budget, the access check and the counts of all ports
 * @param limits the current limits of requests, which an operator can change
 */
public record PortServices(
    KeyValue store,
    BulkRecords bulk,
    Listing listing,
    Queries queries,
    Buckets buckets,
    Admin admin,
    SharedByPorts shared,
    Supplier<Limits> limits) {

  /** The metrics of the node and of its requests. */
  public Metrics metrics() {
    return shared.metrics();
  }

  /** The memory for requests and responses. */
  public MemoryBudget memory() {
    return shared.memory();
  }
}
