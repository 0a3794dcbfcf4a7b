package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.RecordRules;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The values that all requests of a node share.
 *
 * @param self this node
 * @param rules limits of the local replicas
 * @param bytesToPeersLimit maximum number of bytes of large values that peers have not acknowledged
 * @param digestAboveBytes size above which all replicas but one may return a digest of a value
 * @param replicaTimeout shortest time after which a coordinator asks the next node
 * @param readRepairTimeout time for which a read waits for late answers after its reply
 * @param suspicionTimeout time for which a request waits for a suspected node
 * @param hintGrace time after the deadline of a write in which its hints are still stored
 * @param tombstoneGrace minimum age of a reaped version
 * @param hasFailingDisk whether writes to the disk of this node fail or hang now
 * @param writesFormat6 whether this node may send what version 0.6.0 cannot read
 */
public record CoordinationSettings(
    NodeId self,
    RecordRules rules,
    long bytesToPeersLimit,
    long digestAboveBytes,
    Duration replicaTimeout,
    Duration readRepairTimeout,
    Duration suspicionTimeout,
    Duration hintGrace,
    Duration tombstoneGrace,
    BooleanSupplier hasFailingDisk,
    BooleanSupplier writesFormat6) {}
