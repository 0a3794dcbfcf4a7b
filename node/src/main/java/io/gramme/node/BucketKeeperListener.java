package io.gramme.node;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.replica.vnode.Fences;
import io.gramme.service.NodeView;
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
    directory.declaredIndexes().follow(catalog.declarations());
    directory.changeLogs().follow(catalog::hasFeed, view.clock().time());
    fences.acceptRecords();
  }

  @Override
  public void published(BucketCatalog catalog) {
    view.publishCatalog(catalog);
    progress.onPublished();
    guardian.tell(new NodeGuardian.BucketsPublished(catalog));
  }
}
