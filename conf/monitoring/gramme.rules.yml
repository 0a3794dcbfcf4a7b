# Alerts for a cluster that Prometheus scrapes under the job "gramme".
#
# critical: requests of clients fail now, or will fail soon. warning: an operator should act today. info: this week.
# Each description states the problem, its effect on clients, and the repair. The runbook is a path in the distribution;
# put the address at which you serve the manual before it.
groups:
  - name: gramme
    rules:
      - alert: GrammeNodeDown
        expr: up{job="gramme"} == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node does not respond.'
          description: '{{ $labels.instance }} does not respond. The other replicas serve its keys as far as the quorums of their buckets allow, and other nodes store its writes as hints. Start the node: scripts/gramme start'
          runbook_url: docs/operate/monitor.md#grammenodedown

      # A node that leaves service discovery has no series "up". In a rolling restart, some member is nearly always missing.
      - alert: GrammeMemberUnreachable
        expr: |
          max by (job) (gramme_ring_members - 1 - gramme_peers_reachable) > 0
            unless min by (job) (gramme_uptime_seconds) < 120
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A member of a Gramme ring is unreachable.'
          description: 'A node does not reach {{ $value }} of the other members. The other replicas serve their keys as far as the quorums of their buckets allow. Show the members and the repair: scripts/gramme status --cluster'
          runbook_url: docs/operate/monitor.md#grammememberunreachable

      - alert: GrammeClusterDown
        expr: max by (job) (up{job="gramme"}) == 0 or absent(up{job="gramme"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No Gramme node responds.'
          description: 'No node responds, and all requests fail. Start the nodes: scripts/gramme start'
          runbook_url: docs/operate/monitor.md#grammeclusterdown

      - alert: GrammeNoQuorum
        expr: max by (job) (gramme_partitions_without_quorum) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Some keys of a Gramme cluster have no quorum.'
          description: '{{ $value }} partitions have at most half of their replicas, and requests for their keys can fail with 503. Find unreachable members, and start them: scripts/gramme members'
          runbook_url: docs/operate/monitor.md#grammenoquorum

      - alert: GrammeBucketRequestsFail
        expr: max by (job, operation) (gramme_partitions_failing) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'Requests fail with the quorums of some Gramme buckets.'
          description: 'In at least one bucket, {{ $labels.operation }} requests fail in {{ $value }} partitions. Show the buckets, the cause and the repair: scripts/gramme status --cluster'
          runbook_url: docs/operate/monitor.md#grammebucketrequestsfail

      - alert: GrammeNodeNotReady
        expr: gramme_ready == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node is running but not ready.'
          description: '{{ $labels.instance }} is not ready and rejects requests. The other replicas serve its keys as far as the quorums of their buckets allow. Show the reason: scripts/gramme --node {{ $labels.instance }} status'
          runbook_url: docs/operate/monitor.md#grammenodenotready

      - alert: GrammeRequestsUnavailable
        expr: |
          sum by (job) (rate(gramme_requests_total{outcome="unavailable"}[5m]))
            / sum by (job) (rate(gramme_requests_total[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'More than 1% of Gramme requests fail with 503.'
          description: '{{ $value | humanizePercentage }} of the requests fail with 503. Either keys have no quorum, or nodes are overloaded: the text of each response states the reason. Find unreachable members, and start them: scripts/gramme members'
          runbook_url: docs/operate/monitor.md#grammerequestsunavailable

      - alert: GrammeRequestsFailed
        expr: increase(gramme_http_internal_errors_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'Gramme requests fail with 500.'
          description: '{{ $labels.instance }} has an internal error, and some requests fail with 500. Report the error with the stack trace from the log of the node.'
          runbook_url: docs/operate/monitor.md#grammerequestsfailed

      - alert: GrammeSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, operation, le) (rate(gramme_request_seconds_bucket{operation=~"get|put"}[5m]))) > 0.3
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The p99 latency of Gramme requests is above 300 ms.'
          description: '1% of the {{ $labels.operation }} requests take longer than {{ $value | humanizeDuration }}. Show where the slow requests waited: scripts/gramme slow'
          runbook_url: docs/operate/monitor.md#grammeslow

      - alert: GrammeDiskFull
        expr: gramme_storage_free_bytes < 512 * 1024 * 1024
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'The disk of a Gramme node is almost full.'
          description: '{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space. Below gramme.storage.min-free-bytes it rejects writes. Free disk space, or transfer partitions to other nodes: scripts/gramme capacity'
          runbook_url: docs/operate/monitor.md#grammediskfull

      - alert: GrammeDiskFillsUp
        expr: predict_linear(gramme_storage_free_bytes[6h], 4 * 24 * 3600) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The disk of a Gramme node will be full within four days.'
          description: 'At the rate of the last six hours, the disk of {{ $labels.instance }} will be full within four days. Then the node rejects writes. Free disk space, or add a node: scripts/gramme join'
          runbook_url: docs/operate/monitor.md#grammediskfillsup

      - alert: GrammeWritesFailOnDisk
        expr: increase(gramme_write_batches_failed_total[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'A Gramme node could not write to its disk.'
          description: '{{ $labels.instance }} could not write to its disk. Its replicas reject writes, which then depend on the other replicas. If writes do not resume after the disk is repaired, restart the node. Check the log and the disk: df -h'
          runbook_url: docs/operate/monitor.md#grammewritesfailondisk

      - alert: GrammeDataDamaged
        expr: increase(gramme_data_discarded_total{reason=~"scrub_damaged|hints_dropped|buffered_writes_lost"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node found damaged or lost data.'
          description: '{{ $labels.instance }} discarded data ({{ $labels.reason }}). The other replicas restore it automatically. Check the disk. If it is faulty, replace the node: scripts/gramme replace'
          runbook_url: docs/operate/monitor.md#grammedatadamaged

      - alert: GrammeHintsNearLimit
        expr: |
          sum by (job, instance) (gramme_hint_bytes)
            / on (job, instance) gramme_hint_limit_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The hint storage of a Gramme node is almost full.'
          description: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its hint storage for unreachable nodes. When it is full, these nodes need a longer repair after their return, and writes without enough replicas fail. Start the unreachable nodes, or replace them: scripts/gramme replace'
          runbook_url: docs/operate/monitor.md#grammehintsnearlimit

      - alert: GrammeBacklogGrows
        expr: gramme_backlog_seconds > 900
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'The cleanup of a Gramme node falls behind.'
          description: 'The work {{ $labels.work }} at {{ $labels.instance }} has not caught up for 15 minutes, so its disk can fill. Show the remedy: scripts/gramme status --cluster'
          runbook_url: docs/operate/monitor.md#grammebackloggrows

      - alert: GrammeReplicasNotCompared
        expr: gramme_anti_entropy_agreement_age_seconds{rank="oldest"} > 3 * 600
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Gramme replicas have not been compared for half an hour.'
          description: '{{ $labels.instance }} has replicas that were last equal to the others {{ $value | humanizeDuration }} ago. Until they are compared, reads with r=1 can return old values. A member is unreachable, or the nodes are overloaded. Show the reason: scripts/gramme anti-entropy'
          runbook_url: docs/operate/monitor.md#grammereplicasnotcompared

      - alert: GrammePartitionsUnverified
        expr: gramme_partitions_unverified > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node is not repaired after a loss of data.'
          description: '{{ $labels.instance }} has {{ $value }} partitions that were not compared with all other replicas since it lost data. Reads of missing keys can fail with 503. Find unreachable members, and start them: scripts/gramme members'
          runbook_url: docs/operate/monitor.md#grammepartitionsunverified

      - alert: GrammePartitionsWithoutVote
        expr: gramme_partitions_without_vote > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node does not vote on some consistent keys.'
          description: '{{ $labels.instance }} does not vote on the consistent keys of {{ $value }} partitions. With three replicas, these keys tolerate no further failure. Show the member for which its enrolment waits: scripts/gramme status --cluster'
          runbook_url: docs/operate/monitor.md#grammepartitionswithoutvote

      - alert: GrammeClocksDiffer
        expr: abs(gramme_clock_skew_seconds) - gramme_clock_uncertainty_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The clocks of Gramme nodes differ by more than a second.'
          description: 'The clocks of {{ $labels.instance }} and {{ $labels.peer }} differ by {{ $value | humanizeDuration }}. In buckets with last-write-wins, an older write can replace a newer one. Correct the clock that differs from all others: chronyc makestep'
          runbook_url: docs/operate/monitor.md#grammeclocksdiffer

      - alert: GrammeTransfersFail
        expr: gramme_transfers_failing > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Transfers to a Gramme node fail.'
          description: '{{ $value }} transfers to {{ $labels.instance }} fail. The previous replicas still serve these partitions. The node retries automatically. Show the last error of each transfer: scripts/gramme transfers'
          runbook_url: docs/operate/monitor.md#grammetransfersfail

      - alert: GrammeRingVersionsDiffer
        # Epoch 0 is a node without a ring.
        expr: max by (job) (gramme_ring_epoch) != min by (job) (gramme_ring_epoch > 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Gramme nodes use different ring versions.'
          description: 'Some nodes have not received the latest ring version, and their requests can fail. Check the network between the nodes. Show unreachable members: scripts/gramme members'
          runbook_url: docs/operate/monitor.md#grammeringversionsdiffer

      - alert: GrammeGarbageCollection
        expr: sum by (job, instance) (rate(gramme_gc_seconds_total[10m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node spends more than 10% of its time in garbage collection.'
          description: '{{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time in garbage collection, and its requests are slow. Give it more memory: raise gramme.memory, or -Xmx if that is set or the heap already has 4 GiB. Then restart the node: scripts/gramme stop && scripts/gramme start'
          runbook_url: docs/operate/monitor.md#grammegarbagecollection

      - alert: GrammeFilesNearLimit
        expr: gramme_open_files / gramme_open_files_limit > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node has almost reached its limit of open files.'
          description: '{{ $labels.instance }} uses {{ $value | humanizePercentage }} of the files that it may open. At the limit it rejects connections, and writes can fail. Raise the limit (LimitNOFILE or ulimit -n) to 65536, then restart the node: scripts/gramme stop && scripts/gramme start'
          runbook_url: docs/operate/monitor.md#grammefilesnearlimit

      - alert: GrammeBackupOld
        # Without a backup, the age is +Inf. A node on a network reports that after its first two days,
        # also without gramme.backup.dir.
        expr: gramme_backup_age_seconds > 2 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'A Gramme node has no recent backup.'
          description: '{{ $labels.instance }} has no backup of the last two days. If all replicas of a key are lost, nothing restores its later writes. Set gramme.backup.dir and gramme.backup.at, or find out why the backups fail: scripts/gramme --node {{ $labels.instance }} status --cluster'
          runbook_url: docs/operate/monitor.md#grammebackupold

      - alert: GrammeCertificateExpires
        expr: gramme_certificate_expires_seconds < 30 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The certificate of a Gramme node expires within 30 days.'
          description: 'The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}. Then clients and other nodes reject its connections. Create a new one, and copy it over the old one: scripts/gramme cert node'
          runbook_url: docs/operate/monitor.md#grammecertificateexpires

      - alert: GrammeVersionsDiffer
        expr: count by (job) (count by (job, version) (gramme_build_info)) > 1
        for: 1d
        labels:
          severity: info
        annotations:
          summary: 'Gramme nodes have different versions for more than a day.'
          description: 'The nodes have {{ $value }} versions. Until all have the same one, do not change the ring, and new features are not available. Finish the upgrade, or downgrade. Show the versions: scripts/gramme members'
          runbook_url: docs/operate/monitor.md#grammeversionsdiffer
