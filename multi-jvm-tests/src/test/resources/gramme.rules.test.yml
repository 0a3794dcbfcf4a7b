# promtool test rules gramme.rules.test.yml
rule_files: [../../../../conf/monitoring/gramme.rules.yml]
evaluation_interval: 1m

tests:
  - name: one node down is a warning, all nodes down are critical
    interval: 1m
    input_series:
      - {series: 'up{job="gramme",instance="n1"}', values: '1x5 0x5'}
      - {series: 'up{job="gramme",instance="n2"}', values: '1x2 0x8'}
    alert_rule_test:
      - {eval_time: 2m, alertname: GrammeNodeDown, exp_alerts: []}
      - eval_time: 5m
        alertname: GrammeNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n2}
            exp_annotations:
              summary: 'A Gramme node does not respond.'
              description: 'n2 does not respond. The other replicas serve its keys as far as the quorums of their buckets allow, and other nodes store its writes as hints. Start the node: scripts/gramme start'
              runbook_url: docs/operate/monitor.md#grammenodedown
      - {eval_time: 5m, alertname: GrammeClusterDown, exp_alerts: []}
      - eval_time: 8m
        alertname: GrammeClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gramme}
            exp_annotations:
              summary: 'No Gramme node responds.'
              description: 'No node responds, and all requests fail. Start the nodes: scripts/gramme start'
              runbook_url: docs/operate/monitor.md#grammeclusterdown

  - name: a member leaves service discovery, and then the whole ring
    interval: 1m
    input_series:
      - {series: 'up{job="gramme",instance="n1"}', values: '1x10 stale'}
      - {series: 'up{job="gramme",instance="n2"}', values: '1x2 stale'}
      - {series: 'gramme_ring_members{job="gramme",instance="n1"}', values: '2x10 stale'}
      - {series: 'gramme_peers_reachable{job="gramme",instance="n1"}', values: '1x2 0x7 stale'}
      - {series: 'gramme_uptime_seconds{job="gramme",instance="n1"}', values: '9000+60x10 stale'}
    alert_rule_test:
      - {eval_time: 7m, alertname: GrammeMemberUnreachable, exp_alerts: []}
      - eval_time: 8m
        alertname: GrammeMemberUnreachable
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme}
            exp_annotations:
              summary: 'A member of a Gramme ring is unreachable.'
              description: 'A node does not reach 1 of the other members. The other replicas serve their keys as far as the quorums of their buckets allow. Show the members and the repair: scripts/gramme status --cluster'
              runbook_url: docs/operate/monitor.md#grammememberunreachable
      - {eval_time: 10m, alertname: GrammeClusterDown, exp_alerts: []}
      - eval_time: 12m
        alertname: GrammeClusterDown
        exp_alerts:
          - exp_labels: {severity: critical, job: gramme}
            exp_annotations:
              summary: 'No Gramme node responds.'
              description: 'No node responds, and all requests fail. Start the nodes: scripts/gramme start'
              runbook_url: docs/operate/monitor.md#grammeclusterdown

  - name: a rolling restart in which each scrape misses another member
    interval: 1m
    input_series:
      - {series: 'gramme_ring_members{job="gramme",instance="n1"}', values: '4x9'}
      - {series: 'gramme_peers_reachable{job="gramme",instance="n1"}', values: '2x8 3'}
      - {series: 'gramme_uptime_seconds{job="gramme",instance="n1"}', values: '9000+60x9'}
      - {series: 'gramme_uptime_seconds{job="gramme",instance="n2"}', values: 'stale _ _ 5+60x6'}
      - {series: 'gramme_uptime_seconds{job="gramme",instance="n3"}', values: '9000+60x2 stale _ _ 5+60x3'}
      - {series: 'gramme_uptime_seconds{job="gramme",instance="n4"}', values: '9000+60x5 stale _ _ 5'}
    alert_rule_test:
      - {eval_time: 6m, alertname: GrammeMemberUnreachable, exp_alerts: []}
      - {eval_time: 8m, alertname: GrammeMemberUnreachable, exp_alerts: []}

  - name: a node waits without a ring, joins, and leaves again
    interval: 1m
    input_series:
      - {series: 'gramme_ring_members{job="gramme",instance="n1"}', values: '3x9 4x9 3x9'}
      - {series: 'gramme_peers_reachable{job="gramme",instance="n1"}', values: '2x9 3x9 2x9'}
      - {series: 'gramme_ring_members{job="gramme",instance="n4"}', values: '0x9 4x9 3x9'}
      - {series: 'gramme_peers_reachable{job="gramme",instance="n4"}', values: '0x10 3x18'}
    alert_rule_test:
      - {eval_time: 9m, alertname: GrammeMemberUnreachable, exp_alerts: []}
      - {eval_time: 19m, alertname: GrammeMemberUnreachable, exp_alerts: []}
      - {eval_time: 29m, alertname: GrammeMemberUnreachable, exp_alerts: []}

  - name: healthy nodes and a node without a ring raise no alert
    interval: 1m
    input_series:
      - {series: 'up{job="gramme",instance="n1"}', values: '1x20'}
      - {series: 'gramme_ready{job="gramme",instance="n1"}', values: '1x20'}
      - {series: 'gramme_partitions_without_quorum{job="gramme",instance="n1"}', values: '0x20'}
      - {series: 'gramme_storage_free_bytes{job="gramme",instance="n1"}', values: '80000000000x20'}
      - {series: 'gramme_clock_skew_seconds{job="gramme",instance="n1",peer="n2"}', values: '-0.002x20'}
      - {series: 'gramme_clock_uncertainty_seconds{job="gramme",instance="n1",peer="n2"}', values: '0.004x20'}
      - {series: 'gramme_ring_epoch{job="gramme",instance="n1"}', values: '1x20'}
      - {series: 'gramme_ring_epoch{job="gramme",instance="new"}', values: '0x20'}
      - {series: 'gramme_open_files{job="gramme",instance="n1"}', values: '300x20'}
      - {series: 'gramme_open_files_limit{job="gramme",instance="n1"}', values: '65536x20'}
      - {series: 'gramme_certificate_expires_seconds{job="gramme",instance="n1"}', values: '7776000x20'}
    alert_rule_test:
      - {eval_time: 15m, alertname: GrammeNodeDown, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeNoQuorum, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeNodeNotReady, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeDiskFull, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeClocksDiffer, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeRingVersionsDiffer, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeFilesNearLimit, exp_alerts: []}
      - {eval_time: 15m, alertname: GrammeCertificateExpires, exp_alerts: []}

  - name: keys without a quorum, from the node that reaches the fewest replicas
    interval: 1m
    input_series:
      - {series: 'gramme_partitions_without_quorum{job="gramme",instance="n1"}', values: '12x5'}
      - {series: 'gramme_partitions_without_quorum{job="gramme",instance="n2"}', values: '0x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: GrammeNoQuorum
        exp_alerts:
          - exp_labels: {severity: critical, job: gramme}
            exp_annotations:
              summary: 'Some keys of a Gramme cluster have no quorum.'
              description: '12 partitions have at most half of their replicas, and requests for their keys can fail with 503. Find unreachable members, and start them: scripts/gramme members'
              runbook_url: docs/operate/monitor.md#grammenoquorum

  - name: a bucket with w=3 while one of three nodes is down
    interval: 1m
    input_series:
      - {series: 'gramme_partitions_without_quorum{job="gramme",instance="n1"}', values: '0x5'}
      - {series: 'gramme_partitions_failing{job="gramme",instance="n1",operation="read"}', values: '0x5'}
      - {series: 'gramme_partitions_failing{job="gramme",instance="n1",operation="write"}', values: '16x5'}
    alert_rule_test:
      - {eval_time: 2m, alertname: GrammeNoQuorum, exp_alerts: []}
      - eval_time: 2m
        alertname: GrammeBucketRequestsFail
        exp_alerts:
          - exp_labels: {severity: critical, job: gramme, operation: write}
            exp_annotations:
              summary: 'Requests fail with the quorums of some Gramme buckets.'
              description: 'In at least one bucket, write requests fail in 16 partitions. Show the buckets, the cause and the repair: scripts/gramme status --cluster'
              runbook_url: docs/operate/monitor.md#grammebucketrequestsfail

  - name: one node enrols within minutes, and another does not
    interval: 1m
    input_series:
      - {series: 'gramme_partitions_without_vote{job="gramme",instance="n1"}', values: '64x5 0x15'}
      - {series: 'gramme_partitions_without_vote{job="gramme",instance="n2"}', values: '48x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: GrammePartitionsWithoutVote, exp_alerts: []}
      - eval_time: 16m
        alertname: GrammePartitionsWithoutVote
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n2}
            exp_annotations:
              summary: 'A Gramme node does not vote on some consistent keys.'
              description: 'n2 does not vote on the consistent keys of 48 partitions. With three replicas, these keys tolerate no further failure. Show the member for which its enrolment waits: scripts/gramme status --cluster'
              runbook_url: docs/operate/monitor.md#grammepartitionswithoutvote

  - name: hints near the limit, as a sum over their targets
    interval: 1m
    input_series:
      - {series: 'gramme_hint_bytes{job="gramme",instance="n1",target="n2"}', values: '500x20'}
      - {series: 'gramme_hint_bytes{job="gramme",instance="n1",target="n3"}', values: '400x20'}
      - {series: 'gramme_hint_limit_bytes{job="gramme",instance="n1"}', values: '1000x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: GrammeHintsNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n1}
            exp_annotations:
              summary: 'The hint storage of a Gramme node is almost full.'
              description: 'n1 uses 90% of its hint storage for unreachable nodes. When it is full, these nodes need a longer repair after their return, and writes without enough replicas fail. Start the unreachable nodes, or replace them: scripts/gramme replace'
              runbook_url: docs/operate/monitor.md#grammehintsnearlimit

  - name: a backlog that grows, and one that ends
    interval: 1m
    input_series:
      - {series: 'gramme_backlog_seconds{job="gramme",instance="n1",work="reaping"}', values: '0+60x20'}
      - {series: 'gramme_backlog_seconds{job="gramme",instance="n1",work="expiry"}', values: '0+60x10 0+60x10'}
    alert_rule_test:
      - eval_time: 18m
        alertname: GrammeBacklogGrows
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n1, work: reaping}
            exp_annotations:
              summary: 'The cleanup of a Gramme node falls behind.'
              description: 'The work reaping at n1 has not caught up for 15 minutes, so its disk can fill. Show the remedy: scripts/gramme status --cluster'
              runbook_url: docs/operate/monitor.md#grammebackloggrows

  - name: nodes with different ring versions
    interval: 1m
    input_series:
      - {series: 'gramme_ring_epoch{job="gramme",instance="n1"}', values: '2x20'}
      - {series: 'gramme_ring_epoch{job="gramme",instance="n2"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: GrammeRingVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme}
            exp_annotations:
              summary: 'Gramme nodes use different ring versions.'
              description: 'Some nodes have not received the latest ring version, and their requests can fail. Check the network between the nodes. Show unreachable members: scripts/gramme members'
              runbook_url: docs/operate/monitor.md#grammeringversionsdiffer

  - name: a node without any backup, and one with a backup of yesterday
    interval: 1m
    input_series:
      - {series: 'gramme_backup_age_seconds{job="gramme",instance="n1"}', values: '1e300x70'}
      - {series: 'gramme_backup_age_seconds{job="gramme",instance="n2"}', values: '86400+60x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: GrammeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n1}
            exp_annotations:
              summary: 'A Gramme node has no recent backup.'
              description: 'n1 has no backup of the last two days. If all replicas of a key are lost, nothing restores its later writes. Set gramme.backup.dir and gramme.backup.at, or find out why the backups fail: scripts/gramme --node n1 status --cluster'
              runbook_url: docs/operate/monitor.md#grammebackupold

  - name: a node on a network without gramme.backup.dir begins to report an infinite age
    interval: 1m
    input_series:
      - {series: 'gramme_backup_age_seconds{job="gramme",instance="n1"}', values: '_x90 Inf+0x70'}
    alert_rule_test:
      - {eval_time: 145m, alertname: GrammeBackupOld, exp_alerts: []}
      - eval_time: 155m
        alertname: GrammeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n1}
            exp_annotations:
              summary: 'A Gramme node has no recent backup.'
              description: 'n1 has no backup of the last two days. If all replicas of a key are lost, nothing restores its later writes. Set gramme.backup.dir and gramme.backup.at, or find out why the backups fail: scripts/gramme --node n1 status --cluster'
              runbook_url: docs/operate/monitor.md#grammebackupold

  - name: a backup becomes older than two days, and the next one ends the alert
    interval: 1m
    input_series:
      - {series: 'gramme_backup_age_seconds{job="gramme",instance="n1"}', values: '172200+60x80 0+60x10'}
    alert_rule_test:
      - {eval_time: 65m, alertname: GrammeBackupOld, exp_alerts: []}
      - eval_time: 75m
        alertname: GrammeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, job: gramme, instance: n1}
            exp_annotations:
              summary: 'A Gramme node has no recent backup.'
              description: 'n1 has no backup of the last two days. If all replicas of a key are lost, nothing restores its later writes. Set gramme.backup.dir and gramme.backup.at, or find out why the backups fail: scripts/gramme --node n1 status --cluster'
              runbook_url: docs/operate/monitor.md#grammebackupold
      - {eval_time: 85m, alertname: GrammeBackupOld, exp_alerts: []}

  - name: different versions are normal during an upgrade, but not for longer than a day
    interval: 1m
    input_series:
      - {series: 'gramme_build_info{job="gramme",instance="n1",version="0.2.0"}', values: '1x1600'}
      - {series: 'gramme_build_info{job="gramme",instance="n2",version="0.1.0"}', values: '1x1600'}
      - {series: 'gramme_build_info{job="gramme",instance="n3",version="0.1.0"}', values: '1x1600'}
    alert_rule_test:
      - {eval_time: 23h, alertname: GrammeVersionsDiffer, exp_alerts: []}
      - eval_time: 25h
        alertname: GrammeVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: info, job: gramme}
            exp_annotations:
              summary: 'Gramme nodes have different versions for more than a day.'
              description: 'The nodes have 2 versions. Until all have the same one, do not change the ring, and new features are not available. Finish the upgrade, or downgrade. Show the versions: scripts/gramme members'
              runbook_url: docs/operate/monitor.md#grammeversionsdiffer
