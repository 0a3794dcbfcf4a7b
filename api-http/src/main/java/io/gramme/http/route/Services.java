package io.gramme.http.route;

import io.gramme.api.metrics.Metrics;
import io.gramme.http.admin.SecurityServices;
import io.gramme.http.admin.SettingsReload;
import io.gramme.service.backup.Backups;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.feed.Feeds;
import io.gramme.service.listing.Listing;
import io.gramme.service.overview.Overview;
import io.gramme.service.query.IndexBuilds;
import io.gramme.service.query.Queries;
import io.gramme.service.ring.RingAdmin;
import io.gramme.service.status.Admin;

/**
 * The services of a node that its HTTP server uses.
 *
 * @param store single keys
 * @param bulk many keys at once
 * @param listing lists of keys and buckets
 * @param queries index queries
 * @param indexBuilds the builds of declared indexes
 * @param feeds change feeds
 * @param buckets bucket properties
 * @param admin the description of the node
 * @param overview the description of all members
 * @param ring membership changes
 * @param security users and levels
 * @param reload the settings that can change
 * @param metrics the metrics of the node and of its requests
 */
public record Services(
    KeyValue store,
    BulkRecords bulk,
    Listing listing,
    Queries queries,
    IndexBuilds indexBuilds,
    Feeds feeds,
    Buckets buckets,
    Admin admin,
    Overview overview,
    RingAdmin ring,
    Backups backups,
    SecurityServices security,
    SettingsReload reload,
    Metrics metrics) {}
