package io.gramme.node;

import io.gramme.repair.antientropy.LateRecords;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Voters;
import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;

/** The objects that actors of several groups use. Each start of the actors creates them once. */
record SharedParts(
    ThisNode node,
    VerifiedReplicas verified,
    VotingGate votingGate,
    FormatSwitch format,
    Voters voters,
    LateRecords lateRecords) {

  static SharedParts of(NodeGuardian.Dependencies dependencies) {
    DataDirectory directory = dependencies.directory();
    NodeView view = dependencies.view();
    var node =
        new ThisNode(
            directory.nodeId(),
            view.clock(),
            view.time(),
            dependencies.settings().requests().clockTolerance().toMillis(),
            ThisNode.repairTolerance(
                    dependencies.settings().maxDrift(),
                    dependencies.settings().repair().tombstones().reapDelay())
                .toMillis(),
            dependencies.randomness(),
            dependencies.stats());
    var votingGate = new VotingGate(view, System::nanoTime);
    var format =
        new FormatSwitch(directory, view, dependencies.settings().repair().tombstones().grace());
    return new SharedParts(
        node,
        directory.repairs().pending().isEmpty()
            ? VerifiedReplicas.allVerified()
            : VerifiedReplicas.noneVerified(),
        votingGate,
        format,
        new Voters(node.id(), directory.permit(), Voters.Limits.DEFAULT, votingGate, format),
        new LateRecords(view::catalog));
  }
}
