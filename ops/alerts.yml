# Prometheus rules for one operator, or for all machines of a private network: scrape the metrics ports of
# the servers with the label job="wcn". Alertmanager sends the alerts to mail, chat or a webhook.
# Status commands, doctors and the status page evaluate the same conditions: see docs/operate/monitoring.md#checks.
groups:
  - name: wcn
    rules:
      # The network expects 99 %. An operator counts as up while its database and one of its nodes are ready.
      # A server that is gone has no series: that counts as down, too. Where only voters were scraped in the last week, there is no operator.
      - record: wcn:only_voters
        expr: >
          count(last_over_time(wcn_raft_members[7d]))
          unless count(last_over_time(wcn_db_version[7d]) or last_over_time(wcn_node_version[7d]))
      # Machines of wcn server have the label "server". Together they count as up while one of them is ready.
      - record: wcn:up
        expr: >
          min(wcn_ready and on (instance) wcn_db_version{server=""}) * max(wcn_ready and on (instance) wcn_node_version{server=""})
          or max(wcn_ready and on (instance) wcn_db_version{server="db"})
          or (vector(0) unless wcn:only_voters)
      - record: wcn:uptime:1h
        expr: avg_over_time(wcn:up[1h])
      - record: wcn:uptime:1d
        expr: avg_over_time(wcn:up[1d])
      - record: wcn:uptime:7d
        expr: avg_over_time(wcn:up[7d])

      - alert: WcnOperatorDown
        expr: wcn:up == 0
        for: 15m
        annotations:
          summary: Neither clients nor other operators can use this operator. Check /health/ready on its servers.
      - alert: WcnServerNotReady
        expr: wcn_ready == 0 or up{job="wcn"} == 0
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} is not ready. Check its /health/ready and its log."
      - alert: WcnTooManyMachinesDown
        expr: >
          count((wcn_ready == 0 or up{job="wcn"} == 0) and on (instance) last_over_time(wcn_db_version{server="db"}[7d]))
          > (max(wcn_node_replicas) or vector(0)) / 2
        for: 2m
        annotations:
          summary: "{{ $value }} of the machines are not ready, so some or all records have no quorum. See wcn network status."
      - alert: WcnUptimeLow
        expr: wcn:uptime:1d < 0.99 unless wcn:only_voters
        for: 1h
        annotations:
          summary: The operator was up for {{ $value | humanizePercentage }} of the last day. The network expects 99 %.

      - alert: WcnStoreTrouble
        expr: wcn_db_store_trouble{kind!="corrupt"} > 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} refuses writes: {{ $labels.kind }}. See docs/operate/recovery.md#full-or-failing-disks."
      - alert: WcnDataCorrupt
        expr: wcn_db_store_trouble{kind="corrupt"} > 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} has corrupt data. Its /health/ready says whether it is repairing itself or needs wcn db salvage. See docs/operate/recovery.md#damaged-files."
      - alert: WcnQuotaNearlyFull
        expr: max by (namespace_id, client) (wcn_namespace_bytes / wcn_namespace_max_bytes) > 0.9
        for: 5m
        annotations:
          summary: "{{ or $labels.client $labels.namespace_id }} has used 90 % of its storage quota. See wcn network usage."
      - alert: WcnClientLimited
        expr: sum by (namespace_id, client) (rate(wcn_namespace_rejected[5m])) > 0
        for: 15m
        annotations:
          summary: "{{ or $labels.client $labels.namespace_id }} is being rejected by a quota or rate limit. See wcn network usage."
      - alert: WcnMemoryLow
        expr: increase(wcn_process_memory_rejections[5m]) > 0 or wcn_process_anonymous_memory_bytes > 0.85 * wcn_process_memory_budget_bytes
        for: 10m
        annotations:
          summary: "{{ $labels.instance }} is low on memory and rejects large values. See docs/deploy/capacity.md#memory."
      - alert: WcnDataSalvaged
        expr: wcn_db_salvages > 0 unless wcn_db_salvages == wcn_db_salvages offset 1h
        annotations:
          summary: "{{ $labels.instance }} found corrupt data and salvaged its database. Check its disk."
      - alert: WcnDiskStalled
        expr: wcn_disk_oldest_call_seconds >= 15 or increase(wcn_disk_stalls[10m]) > 0
        annotations:
          summary: "The disk of {{ $labels.instance }} has not responded for 15 s or more. See docs/operate/recovery.md#full-or-failing-disks."
      - alert: WcnClockOff
        expr: abs(wcn_node_clock_behind_seconds) > 0.8
        for: 5m
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off."
      - alert: WcnDiskNearlyFull
        expr: wcn_disk_available_space / wcn_disk_total_space < 0.15
        for: 10m
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left."
      - alert: WcnDiskFillingUp
        expr: wcn_db_disk_full_in_seconds < 172800
        for: 1h
        annotations:
          summary: "At this rate, the disk of {{ $labels.instance }} is full within two days. See docs/operate/disk.md."
      - alert: WcnBackupsLackSpace
        expr: increase(wcn_db_backup_skipped_total[1d]) > 0 or increase(wcn_db_backup_deleted_early_total[1d]) > 0 or increase(wcn_network_backup_deleted_early_total[1d]) > 0
        annotations:
          summary: "{{ $labels.instance }} skips backups or deletes them early to leave room for writes. See docs/operate/disk.md."
      - alert: WcnBackupMissing
        expr: abs(time() - wcn_db_backup_last_success_timestamp_seconds) > 172800
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} has made no backup for two days, or its clock is wrong. Check its log."

      - alert: WcnNetworkBackupOld
        expr: time() - wcn_network_backup_verified_timestamp_seconds > wcn_network_backup_interval_seconds * 2
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} finds no verified backup of the network from the last two intervals. wcn network status says why."

      - alert: WcnNetworkBackupNotScheduled
        expr: count by (job) (wcn_node_caught_up{server="node"}) unless count by (job) (wcn_network_backup_interval_seconds)
        for: 1h
        annotations:
          summary: "No machine of {{ $labels.job }} makes backups of the network. Add backup.env to two of them."

      - alert: WcnPushNotificationsFail
        expr: sum by (instance) (rate(wcn_relay_notifications_total{outcome="failed"}[30m])) > 0.5 * sum by (instance) (rate(wcn_relay_notifications_total{outcome=~"failed|sent"}[30m]))
        for: 30m
        annotations:
          summary: "Most push notifications of {{ $labels.instance }} fail. Its log says why."

      - alert: WcnGatewayRefusesCommands
        expr: sum by (instance) (rate(wcn_gateway_refusals_total[15m])) > 0
        for: 30m
        annotations:
          summary: "The gateway of {{ $labels.instance }} keeps refusing commands. Its doctor lists them."

      - alert: WcnDataLost
        expr: wcn_node_lost_replica == 1
        for: 1m
        annotations:
          summary: "{{ $labels.instance }}: refuses reads, because {{ $labels.name }} has lost data and too few replicas are complete; restore a backup there, or accept the loss there with wcn db release (wcn-server db release on a machine)."
      - alert: WcnReleaseTooOld
        expr: wcn_node_version < scalar(max(wcn_node_finalized_release)) or wcn_db_version < scalar(max(wcn_node_finalized_release))
        for: 2m
        annotations:
          summary: "{{ $labels.instance }}: runs a release before the finalized one, so it counts in no quorum; upgrade it."
      - alert: WcnKeySpacePending
        expr: wcn_node_key_space_pending_namespaces > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }}: the registration in key space {{ $labels.key_space }} is unfinished, and blocks writes; if key-space add or remove is no longer running, run it again."
      - alert: WcnKeySpaceUnleased
        expr: wcn_node_key_space_unleased_namespaces > 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }}: refuses the namespaces of key space {{ $labels.key_space }}, because it cannot reach their parent network; start that or open its ports, or run key-space add again if it was replaced."
      - alert: WcnKeySpaceOutdated
        expr: wcn_node_key_space_outdated_nodes > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }}: the registered keys of key space {{ $labels.key_space }} are outdated, so clients may not find it; run key-space add again."
      - alert: WcnCertificateExpired
        expr: wcn_app_certificate_expiry_timestamp_seconds - time() < 1
        annotations:
          summary: "{{ $labels.instance }}: the TLS certificate of its {{ $labels.service }} has expired; renew it."
      - alert: WcnMachineUnreachable
        expr: wcn_node_unreachable_machine == 1
        for: 15m
        annotations:
          summary: "{{ $labels.instance }}: cannot send writes to {{ $labels.name }}; if that machine is running, check its firewall and its release."
      - alert: WcnServiceNotReady
        expr: wcn_service_ready == 0
        for: 15m
        annotations:
          summary: "{{ $labels.instance }}: its {{ $labels.service }} is not ready; its log says why."
      - alert: WcnCertificateExpiring
        expr: wcn_app_certificate_expiry_timestamp_seconds - time() > 0 < 1209600
        annotations:
          summary: "{{ $labels.instance }}: the TLS certificate of its {{ $labels.service }} expires within 14 days; renew it."
      - alert: WcnKeySpaceRestored
        expr: wcn_node_key_space_restored_namespaces > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }}: the namespaces of key space {{ $labels.key_space }} are closed since the restore; run key-space add or remove again."
      - alert: WcnKeySpaceUnenforced
        expr: wcn_node_key_space_unenforced_namespaces > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }}: key space {{ $labels.key_space }} was registered by an earlier release, and ignores revocations; upgrade and finalize it, and run key-space add again."
      - alert: WcnKeySpaceUnreachable
        expr: wcn_node_key_space_silent_nodes > 0
        for: 15m
        annotations:
          summary: "{{ $labels.instance }}: a registered node of key space {{ $labels.key_space }} does not answer; start it or open its port, or run key-space add again if it was replaced."
      - alert: WcnBackupFailing
        expr: wcn_db_backup_failing == 1
        for: 1h
        annotations:
          summary: "{{ $labels.instance }}: its last database backup failed or was skipped; wcn db backup list says why."
      - alert: WcnNetworkBackupFailing
        expr: wcn_network_backup_failing == 1
        for: 1h
        annotations:
          summary: "{{ $labels.instance }}: the network's backup fails; its log says why."
      - alert: WcnUpgradeRequired
        expr: wcn_node_version < wcn_node_required_release or wcn_db_version < scalar(max(wcn_node_required_release))
        for: 15m
        annotations:
          summary: "The network requires a later release than {{ $labels.instance }} runs. wcn status says which, and by when."
      - alert: WcnUpgradeOverdue
        expr: >
          (wcn_node_version < wcn_node_required_release or wcn_db_version < scalar(max(wcn_node_required_release)))
          and on () max(wcn_node_required_release_deadline_seconds) < time()
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} still lacks the required release, and will exit when that is finalized. See docs/operate/upgrade.md."
      - alert: WcnRefillWaits
        expr: wcn_node_refill_awaits == 1
        for: 2m
        annotations:
          summary: >-
            The database of {{ $labels.instance }} has lost data, and waits for {{ $labels.name }}, which may hold the only copy of some records.
            Start that server, or accept the loss with wcn db release. See docs/operate/recovery.md#recovering-from-a-full-outage.
      - alert: WcnIsolated
        expr: wcn_isolated == 1
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} cannot reach its database, or reaches fewer than half of the operators. Check its connectivity."
      - alert: WcnChainOutOfReach
        expr: wcn_chain_view_age_seconds > 1800
        annotations:
          summary: "{{ $labels.instance }} has not read the contract for {{ $value | humanizeDuration }}. Check its RPC providers or voters."
      - alert: WcnProvidersDisagree
        expr: wcn_chain_provider_disagrees == 1
        for: 20m # An idle node compares them every 15 minutes.
        annotations:
          summary: "{{ $labels.provider }} fails, or shows {{ $labels.instance }} another cluster view than its other providers do. Replace the wrong one."
      - alert: WcnAwaitingFinality
        expr: wcn_node_awaiting_safe_block == 1
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} waits for a finalized block before it drops or copies shards. Check its providers, or set RPC_FINALITY_BLOCKS if the chain has no such block."
      - alert: WcnSignerOutOfMoney
        expr: wcn_chain_signer_balance_ether < 0.001
        for: 15m # The node looks every 10 minutes.
        annotations:
          summary: The operator's account cannot pay for transactions much longer. Send it some ether.
      - alert: WcnReplicasNotCompared
        # Beside the reference, a node may have nobody to compare with. So this fires only if a node has stopped comparing.
        expr: >
          wcn_node_oldest_comparison_seconds > 20 * 3600 and wcn_node_compared_shards > 0
          and increase(wcn_node_compared_shards[20h]) == 0
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} has stopped making progress with anti-entropy. Check whether it can reach the other operators."
      - alert: WcnNotCaughtUp
        expr: wcn_node_caught_up == 0
        for: 1h
        annotations:
          summary: "{{ $labels.instance }} still lacks writes that it missed. Do not stop another replica; its doctor command says why."
      - alert: WcnTombstoneGcHeldUp
        # The value is the size, and the labels name the replica.
        expr: wcn_node_gc_held_bytes + ignoring (operator, name) group_right () 0 * (wcn_node_repair_missed_rounds > 1)
        annotations:
          summary: "{{ $labels.instance }} spends {{ $value | humanize }}B of disk space on tombstones, because GC is waiting for {{ $labels.name }}. Start that machine, or run wcn network replace or wcn network remove."
      - alert: WcnStakeRunningOut
        expr: wcn_stake_sufficient_seconds < 2419200
        for: 1h
        annotations:
          summary: The stake weight will fall below the minimum for rewards within four weeks. See wcn operator rewards, then wcn operator stake extend.
      - alert: WcnAuditFailed
        expr: wcn_rewards_failed_audit_age_seconds < 86400
        annotations:
          summary: The database lacked a record that it had acknowledged. wcn operator rewards names the record and the time.
      - alert: WcnPenaltyAnnounced
        expr: wcn_rewards_penalties_in_review > 0
        annotations:
          summary: A penalty for failed audits becomes final within a day. See wcn operator rewards, then wcn operator contest.
      - alert: WcnOperatorSuspended
        expr: wcn_rewards_suspended == 1
        annotations:
          summary: The operator is suspended for failed audits, and earns nothing. Ask the network's owner.
      - alert: WcnRewardsUnknown
        expr: wcn_rewards_age_seconds > 86400 or wcn_open_age_seconds > 86400
        annotations:
          summary: "{{ $labels.instance }} has not read its stake for a day, so alerts about stake and rewards may not fire. Check its log."
      - alert: WcnOperatorHasToGo
        expr: wcn_open_has_to_go == 1
        annotations:
          summary: The operator has to leave the open network. wcn status says why, and whether it can still stay.
      - alert: WcnProposalOpen
        expr: wcn_open_proposals > 0
        annotations:
          summary: "A proposal is {{ $labels.state }}. See what it does with wcn governance list."
      - alert: WcnOracleReportLate
        expr: wcn_oracle_report_overdue_seconds > 6 * 3600
        annotations:
          summary: "The last epoch has no report yet, so nobody can be paid for it. The log of {{ $labels.instance }} says why."
      - alert: WcnOracleBlind
        expr: increase(wcn_oracle_dropped_rounds_total[15m]) > 30
        annotations:
          summary: "{{ $labels.instance }} is discarding most probe rounds, which can hold up the week's report. Check its log."
      - alert: WcnRegionUnreachable
        expr: wcn_node_region_reachable_operators == 0 and wcn_node_region_operators > 0
        for: 5m
        annotations:
          summary: "{{ $labels.instance }} reaches no operator in the region {{ $labels.region }}. See wcn status."

      # Only in a network without a chain. Scrape its voters, too.
      - alert: WcnVoterWithoutMajority
        expr: wcn_raft_quorum == 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} cannot reach a majority of the voters. While this is true of all voters, the cluster view cannot change. See wcn voter doctor."
      - alert: WcnVoterMissing
        expr: wcn_raft_silent_members > 0
        for: 10m
        annotations:
          summary: "The leader {{ $labels.instance }} has lost contact with {{ $value }} of the voters. Further failures can cost the majority. See wcn admin voters list."
      - alert: WcnVotersTooFew
        expr: wcn_raft_members == 2 and wcn_raft_leader == 1
        for: 1h
        annotations:
          summary: The group has two voters, and stops if either fails. Start the third.
      - alert: WcnVoterDirectoryUnusable
        expr: wcn_raft_phase{phase=~"damaged|other_founding"} == 1
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} cannot use its Raft directory: {{ $labels.phase }}. wcn voter doctor says what to do."
      - alert: WcnVoterExportOutdated
        expr: wcn_raft_export_version < wcn_raft_view_version
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} has not exported the newest view. Check its log."
