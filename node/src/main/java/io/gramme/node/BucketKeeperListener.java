package io.gramme.node;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.replica.vnode.Fences;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** Applies the catalog of the {@link BucketKeeper} to the disk and to the rest of the node. */
final class BucketKeeperListener implements BucketKeeper.Listener {

  private final NodeView view;
  private final ActorRef<NodeGuardian.Command> guardian;
  private final DataDirectory directory;
  private final CatalogProgress progress;
  private final Fences fences;
  private Optional<BucketCatalog> followed = Optional.empty();

  BucketKeeperListener(
      NodeView view,
      ActorRef<NodeGuardian.Command> guardian,
      DataDirectory directory,
      CatalogProgress progress,
      Fences fences) {
    this.view = view;
    this.guardian = guardian;
    this.directory = directory;
    this.progress = progress;
    this.fences = fences;
  }

  @Override
  public boolean writesFormat6() {
    return view.writesFormat6();
  }

  @Override
  public void behindChanged(boolean isBehind) {
    view.publishBehind(BucketKeeper.PATH, isBehind);
  }

  /** The vnodes store records before a member has confirmed the catalog of a whole journal. */
  @Override
  public void stored(BucketCatalog catalog) {
    directory.declaredIndexes().follow(catalog.declarations());
    // New feeds make the storage check all its logs.
    if (followed.filter(catalog::hasSameFeedsAs).isEmpty())
      directory.changeLogs().follow(catalog::hasFeed, view.clock().time());
    followed = Optional.of(catalog);
    fences.acceptRecords();
  }

  @Override
  public void published(BucketCatalog catalog) {
    view.publishCatalog(catalog);
    progress.onPublished();
    guardian.tell(new NodeGuardian.BucketsPublished(catalog));
  }
}
