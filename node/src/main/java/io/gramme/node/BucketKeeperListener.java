package io.gramme.node;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.core.model.Feature;
import io.gramme.replica.vnode.Fences;
import io.gramme.service.NodeView;
import io.gramme.service.data.MarkedFeature;
import io.gramme.storage.DataDirectory;
import org.apache.pekko.actor.typed.ActorRef;

/** Applies the catalog of the {@link BucketKeeper} to the disk and to the rest of the node. */
record BucketKeeperListener(
    NodeView view,
    ActorRef<NodeGuardian.Command> guardian,
    DataDirectory directory,
    CatalogProgress progress,
    Fences fences)
    implements BucketKeeper.Listener {

  @Override
  public void behindChanged(boolean isBehind) {
    view.publishBehind(BucketKeeper.PATH, isBehind);
  }

  /** The vnodes store records before a member has confirmed the catalog of a whole journal. */
  @Override
  public void stored(BucketCatalog catalog) {
    if (catalog.hasHadFeeds()) use(Feature.CHANGE_FEEDS);
    if (catalog.hasSingleIndexes()) use(Feature.SINGLE_INDEXES);
    if (MarkedFeature.EXPIRING_STATES.isMarkedIn(catalog)) use(Feature.EXPIRING_STATES);
    directory.declaredIndexes().follow(catalog.declarations());
    if (directory.format() >= Feature.CHANGE_FEEDS.format())
      directory.changeLogs().follow(catalog::hasFeed, view.clock().time());
    fences.acceptRecords();
  }

  @Override
  public void published(BucketCatalog catalog) {
    if (catalog.hasDataTypes()) use(Feature.DATA_TYPES);
    if (catalog.hasConsistentTypes()) use(Feature.CONSISTENT_TYPES);
    view.publishCatalog(catalog);
    progress.onPublished();
    guardian.tell(new NodeGuardian.BucketsPublished(catalog));
  }

  /** Earlier versions must not read the disk or the messages of this node any more. */
  private void use(Feature feature) {
    directory.raiseFormat(feature.format());
    view.publishFormat(feature.format());
  }
}
