# Alert rules for Prometheus. docs/metrics.md describes the metrics. Each alert needs cases in systest/alerts_test.go.
groups:
  - name: dragg
    rules:
      - alert: DraggNodeDown
        # A node is known by its job, by the label app of the Helm chart's pods, or by the metrics that it has sent before.
        expr: >-
          up{job=~"dragg-.*"} == 0
          or up{app=~".*dragg.*-(alpha|zero)"} == 0
          or up == 0 and ignoring (version) last_over_time(dragg_build_info[1d])
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: "Each group and the Zeros need a running majority. Start the node again. If its data is lost, remove it from the cluster and start a new one."
      - alert: DraggNodeMissing
        # Kubernetes has no target for a pod that is deleted or cannot be scheduled, so DraggNodeDown does not notice it.
        expr: max by (group) (dragg_zero_nodes) unless max by (group) (dragg_zero_nodes) <= count by (group) (dragg_raft_has_leader)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "a member of group {{ $labels.group }} sends no metrics"
          description: "dragg cluster nodes shows whether it responds. Start it, remove it from the cluster, or add it to the targets of Prometheus."
      - alert: DraggNotReady
        expr: dragg_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: "Its /ready endpoint returns the reasons."
      - alert: DraggNoLeader
        expr: max by (group) (dragg_raft_has_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "group {{ $labels.group }} has no leader"
          description: "A majority of its members is down or unreachable, so writes to the group are blocked. Group 0 is the Zeros; without them, no transaction commits."
      - alert: DraggLeaderChanges
        expr: max by (group) (increase(dragg_raft_leader_changes_total[15m])) > 5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "group {{ $labels.group }} changes its leader repeatedly"
          description: "Check the latency of its disks (dragg_raft_wal_sync_duration_seconds), its network, and the processor load of its members."
      - alert: DraggApplyLag
        expr: dragg_raft_apply_lag_entries > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} applies its Raft log too slowly"
          description: "It applies changes more slowly than its group writes them, which delays reads. Check its disk and processor."
      - alert: DraggFollowerLag
        expr: dragg_raft_follower_lag_entries > 100000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "member {{ $labels.member }} of group {{ $labels.group }} is far behind its leader"
          description: "The member is down, unreachable or slow. Until it catches up, the group tolerates one failure less."
      - alert: DraggStreamBacklog
        expr: max by (group) (dragg_zero_stream_backlog_events) > 100000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "group {{ $labels.group }} does not apply the decisions of Zero"
          description: "This delays reads of the group. Check that it has a leader and can reach the Zeros."
      - alert: DraggDiskReserve
        expr: dragg_disk_free_bytes < dragg_disk_reserve_bytes
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "the disk of {{ $labels.instance }} is full"
          description: "Writes are rejected until there is enough free space; reads continue. Free some space; no restart is necessary."
      - alert: DraggDiskLow
        expr: dragg_disk_free_bytes < 4 * dragg_disk_reserve_bytes
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "the disk of {{ $labels.instance }} is almost full"
          description: "Writes are rejected when the free space is below the reserve."
      - alert: DraggSlowSync
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(dragg_raft_wal_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "disk syncs on {{ $labels.instance }} are slow"
          description: "Every commit waits for a sync. Check for other load on the disk, or a failing disk."
      - alert: DraggSnapshotsFail
        expr: increase(dragg_raft_snapshot_restores_failed_total[15m]) > 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot install a Raft snapshot"
          description: "Its log contains the reason, usually a full disk or an unreliable network."
      - alert: DraggInternalErrors
        expr: sum by (instance) (increase(dragg_requests_failed_total{class="internal"}[5m])) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} returns internal errors"
          description: "This is a bug or a hardware failure. The log of the node has the details."
      - alert: DraggOverload
        expr: sum by (instance) (rate(dragg_requests_failed_total{class="exhausted"}[5m])) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} rejects requests"
          description: "A limit is reached: requests in flight, memory, pending changes or disk space. The error texts name the limit."
      - alert: DraggConflicts
        expr: sum(rate(dragg_zero_aborts_total{reason="conflict"}[5m])) > sum(rate(dragg_zero_commits_total[5m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "more transactions conflict than commit"
          description: "Many clients write the same keys concurrently. Make transactions shorter, or distribute the writes."
      - alert: DraggCompactionBehind
        expr: max by (instance) (dragg_store_level_score) > 5
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "the store of {{ $labels.instance }} compacts too slowly"
          description: "The disk is too slow for this load. Writes will be delayed."
      - alert: DraggReplicasDiffer
        expr: sum by (group) (increase(dragg_replica_comparison_mismatches_total[1h])) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "replicas of group {{ $labels.group }} differ"
          description: "One replica is damaged. The leader's log names the predicate and the nodes. Check both with dragg fsck, and replace the damaged one."
      - alert: DraggFeedBehind
        expr: max by (feed) (dragg_feed_lag_seconds) > 600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "the feed {{ $labels.feed }} is ten minutes behind"
          description: "dragg feed list shows the error of its destination. The history is kept for the feed up to --max-history; then it must start again."
      - alert: DraggSiteBehind
        expr: max by (site) (dragg_site_lag_seconds) > 60
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "changes of site {{ $labels.site }} do not arrive"
          description: "dragg site status shows the error. The other sites keep their history for this one up to --max-history; then it must join again."
      - alert: DraggSiteFailing
        expr: max by (site) (dragg_site_failing) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "the exchange with site {{ $labels.site }} fails"
          description: "dragg site status shows the error of the connection or of the merge. No later change of this site arrives until it is resolved."
      - alert: DraggSitesDiffer
        expr: max by (site, predicate) (dragg_site_predicate_differs) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "the data of predicate {{ $labels.predicate }} differs from that of site {{ $labels.site }}"
          description: "Query the predicate at both sites. Write the right values again at the site that has them, or remove the wrong site and add it again."
      - alert: DraggSitesNotCompared
        expr: time() - max by (site) (dragg_site_equal_timestamp_seconds > 0) > 2 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "the data was not found equal to that of site {{ $labels.site }} for two days"
          description: "dragg site status shows errors and differences. The log of the first group's leader shows why comparisons fail."
      - alert: DraggBackupFailing
        expr: max by (schedule) (dragg_backup_failing) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "the scheduled backup {{ $labels.schedule }} fails"
          description: "dragg backup schedule list shows the error. The Alphas try again every 30 seconds."
      - alert: DraggMoveLong
        expr: max(dragg_zero_oldest_move_age_seconds) > 3600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "a tablet has been moving for more than an hour"
          description: "dragg cluster moves shows the progress. Large tablets may take this long. If the received bytes do not grow, cancel the move; the tablet then stays in its group."
      - alert: DraggMovesDiffer
        expr: max(increase(dragg_zero_moves_ended_total{outcome="digest_mismatch"}[1h])) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "a move failed because the copied data differs from the source"
          description: "The tablet stays in its group, and no data is lost. A replica of either group is damaged, or this is a bug. Check the nodes of both groups with dragg fsck."
      - alert: DraggCertificateExpires
        expr: dragg_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in less than 14 days"
          description: "Renew it with dragg cert renew node and copy both files to the node. It uses them without a restart."
