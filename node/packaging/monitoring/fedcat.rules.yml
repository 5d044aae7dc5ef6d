# Alerts for Prometheus. Scrape each node's /metrics under the job name fedcat:
#   scrape_configs: [{job_name: fedcat, static_configs: [{targets: ['localhost:7480']}]}]
# and list this file under rule_files. If you publish the manual elsewhere, change runbook_url.
groups:
  - name: fedcat
    rules:
      - alert: FedcatDown
        expr: up{job="fedcat"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          description: "The node is stopped or cannot be reached: journalctl --unit fedcat"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatdown
      - alert: FedcatAlone
        expr: fedcat_open_peers == 0 and fedcat_participants > 1 unless on (job, instance) fedcat_condition{name="no_peers"} == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no connection to any peer"
          description: "It can neither receive nor send updates. Check the network and the node's port: fedcat peers"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatalone
      - alert: FedcatBehind
        expr: fedcat_open_peers > 0 and time() - fedcat_synced_timestamp_seconds > 3600 unless on (job, instance) fedcat_condition{name="no_room"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been in sync with any peer for an hour"
          description: "Its disk may be full, or its clock wrong: journalctl --unit fedcat"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatbehind
      - alert: FedcatDiskFull
        expr: fedcat_store_failing == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write to its database"
          description: "Usually its disk is full. It still serves reads, and resumes writing when there is space: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatdiskfull
      - alert: FedcatNoNames
        expr: fedcat_unanswered_hosts > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot resolve its peers' host names"
          description: "No name server responds. Existing connections continue, but new ones fail: check /etc/resolv.conf"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnonames
      - alert: FedcatClock
        expr: fedcat_clock_doubtful == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} disagrees with its peers"
          description: "It may have paused signing, or be deferring updates. Set the clock: fedcat clock"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatclock
      - alert: FedcatContentsMissing
        expr: fedcat_missing_contents > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is waiting for {{ $value }} documents"
          description: "No reachable peer has them: the provider's own node may be down"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatcontentsmissing
      - alert: FedcatGovernanceHalted
        expr: fedcat_disputed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has two rival charters"
          description: "Nobody can be admitted or removed until governors agree and operators pin one: fedcat log --type evidence --full"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatgovernancehalted
      - alert: FedcatCharterMissing
        expr: fedcat_governance_warnings{kind="missing_charter"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks a pinned charter or its carry list"
          description: "It is not ready until a peer sends it: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatchartermissing
      - alert: FedcatRivalCharter
        expr: fedcat_governance_warnings{kind="rival_charter"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows a rival of a settled charter"
          description: "It has no effect here, but retired governor keys signed it. Tell the governors: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatrivalcharter
      - alert: FedcatGovernanceSplit
        expr: fedcat_governance_warnings{kind="split"} > 0
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "Other operators do not follow the charter settled on {{ $labels.instance }}"
          description: "They follow a rival, or have not settled the dispute: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatgovernancesplit
      - alert: FedcatPrivacyRuleDoubtful
        expr: fedcat_governance_warnings{kind="privacy_rule"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} holds a rule 'private on' that does not count"
          description: "Nodes may disagree on whether the federation is private: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatprivacyruledoubtful
      - alert: FedcatKeysImposed
        expr: fedcat_governance_warnings{kind="imposed_keys"} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has seen the governors set a member's keys"
          description: "The member's entries may not be its own: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatkeysimposed
      - alert: FedcatNodeClaimed
        expr: fedcat_governance_warnings{kind="claimed_node"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows a node that several members claim"
          description: "The false claimant must drop it: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnodeclaimed
      - alert: FedcatFeedContested
        # Any participant's feed gives a warning. This node's own is critical, as the metric says.
        expr: label_replace(fedcat_contested_feeds > min_over_time(fedcat_contested_feeds[1h]), "severity", "warning", "", "") or fedcat_condition{name="feed_forked"} > 0
        annotations:
          summary: "A participant's key signed two versions with the same number"
          description: "The key may have been stolen or copied with a disk. Its owner must run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatfeedcontested
      - alert: FedcatErrors
        expr: rate(fedcat_http_responses_total{class="5xx"}[10m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is returning server errors"
          description: "It may be overloaded, or its disk may be failing: journalctl --unit fedcat"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcaterrors
      - alert: FedcatNotReady
        expr: fedcat_ready == 0 unless (fedcat_operator_revoked == 1 or fedcat_refused_by_peers == 1 or fedcat_restored_catching_up == 1)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not been ready for an hour"
          description: "It is not admitted, has reached no peer, or is still catching up: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnotready
      - alert: FedcatOperatorRevoked
        expr: fedcat_operator_revoked == 1 or fedcat_refused_by_peers == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The operator of {{ $labels.instance }} is revoked, or peers refuse its certificate"
          description: "Its catalogue is no longer updated: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatoperatorrevoked
      - alert: FedcatCertificateEnding
        expr: fedcat_ending_certificates > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A participant's certificate on {{ $labels.instance }} expires within 30 days, or has expired"
          description: "Ask the governors to renew it: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatcertificateending
      - alert: FedcatOperatorCertificateEnding
        expr: (fedcat_certificate_end_timestamp_seconds > 0) - time() < 7 * 86400
        labels: {severity: critical}
        annotations:
          summary: "The operator's certificate of {{ $labels.instance }} expires within 7 days, or has expired"
          description: "After that, its entries are marked as expired: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatoperatorcertificateending
      - alert: FedcatTlsCertificateEnding
        expr: (fedcat_tls_certificate_end_timestamp_seconds > 0) - time() < 14 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The TLS certificate of {{ $labels.instance }} expires within 14 days, or has expired"
          description: "Renew it; the node picks up the new files by itself"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcattlscertificateending
      - alert: FedcatKeyCannotSign
        expr: fedcat_unusable_keys{reason!="sealed"} > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "A feed key on {{ $labels.instance }} cannot sign: {{ $labels.reason }}"
          description: "Its participant can neither publish nor delete entries: run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatkeycannotsign
      - alert: FedcatFeedHeldBack
        # This node's own feed gives a warning. Another's is only information, as the metric says.
        expr: label_replace(fedcat_held_back_feeds > 0, "severity", "warning", "", "") or fedcat_condition{name="future_version"} > 0
        for: 15m
        annotations:
          summary: "{{ $labels.instance }} knows of a feed that is held back"
          description: "A version is dated in the future, so later changes do not spread: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatfeedheldback
      - alert: FedcatCheckpointsDiffer
        expr: fedcat_differing_checkpoints > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} holds a different catalogue than other nodes"
          description: "Either this node or the others are cut off from updates: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatcheckpointsdiffer
      - alert: FedcatDecisionsPending
        expr: time() - (fedcat_pending_oldest_timestamp_seconds > 0) > 3 * 86400
        labels: {severity: warning}
        annotations:
          summary: "An application, a renewal or a decision on {{ $labels.instance }} has waited for 3 days"
          description: "A governor must sign or drop it: fedcat review"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatdecisionspending
      - alert: FedcatForwardingFailing
        expr: fedcat_forwarding_failing > 0 or on (job, instance) fedcat_condition{name="forwarding_failing"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot forward pending decisions, or call its webhook"
          description: "Governors may not learn of them: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatforwardingfailing
      - alert: FedcatSourceFailing
        expr: fedcat_source_failures >= 3 unless fedcat_source_paused == 1
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps failing to harvest the source {{ $labels.source }}"
          description: "Its entries stay, but are not updated: fedcat source list"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatsourcefailing
      - alert: FedcatDecisionsLapsed
        expr: fedcat_lapsed_decisions > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows of decisions that lapsed when the governors changed"
          description: "A removed participant may be active again, or an admitted one missing: fedcat review"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatdecisionslapsed
      - alert: FedcatEntriesBlocked
        expr: fedcat_blocked_entries > 0
        labels: {severity: info}
        annotations:
          summary: "The governors have blocked entries of a participant on {{ $labels.instance }}"
          description: "No node serves them until the block is lifted: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatentriesblocked
      - alert: FedcatErasureOverdue
        expr: fedcat_erasure_overdue == 1
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Deleted text may still be in the files of {{ $labels.instance }}"
          description: "Erasure has not succeeded within erase_within: run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcaterasureoverdue
      - alert: FedcatRestoreIncomplete
        expr: fedcat_restored_catching_up == 1
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} was restored, and that is not finished"
          description: "It has not caught up and is not ready, or has no feed keys and cannot publish: run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatrestoreincomplete
      - alert: FedcatFeedRolledBack
        expr: increase(fedcat_feed_rollbacks_total[1h]) > 0 or (fedcat_feed_rollbacks_total > 0 and time() - process_start_time_seconds < 3600)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gave up versions of a feed"
          description: "A key replacement or a freeze discarded changes that this node held: journalctl --unit fedcat"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatfeedrolledback
      - alert: FedcatNewOwnNode
        expr: increase(fedcat_new_own_nodes_total[1h]) > 0 or (fedcat_new_own_nodes_total > 0 and time() - process_start_time_seconds < 3600)
        labels: {severity: warning}
        annotations:
          summary: "A node was added in the name of a participant on {{ $labels.instance }}"
          description: "If its owner did not add it, the feed key was stolen: fedcat node"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnewownnode
      - alert: FedcatConfigReloadFailed
        expr: fedcat_config_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has refused its configuration"
          description: "The old one is in force, and the next start may fail: fedcat run --check"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatconfigreloadfailed
      - alert: FedcatSettingUnusable
        expr: fedcat_condition{name=~"setting_unusable|restart_needed|tls_files_unusable"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A setting of {{ $labels.instance }} is not in force: {{ $labels.name }}"
          description: "The node works without it, but may not start again: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatsettingunusable
      - alert: FedcatNoRoom
        expr: fedcat_condition{name=~"no_room|no_room_at_all|no_room_for_erasure"} > 0
        for: 15m
        # The metric has the severity.
        annotations:
          summary: "The disk of {{ $labels.instance }} is too small: {{ $labels.name }}"
          description: "The node is behind on some feeds, or cannot erase deleted text: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnoroom
      - alert: FedcatTaskFailing
        expr: fedcat_condition{name=~"task_failing|mirror_failing"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Background work keeps failing on {{ $labels.instance }}"
          description: "The node retries, but probably needs help: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcattaskfailing
      - alert: FedcatIdentityChanged
        expr: fedcat_condition{name="identity_changed"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the governors have changed a member's name, URL or identities"
          description: "Check that this is right: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatidentitychanged
      - alert: FedcatLabelsEnding
        expr: fedcat_condition{name="labels_ending"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Attestations of offers on {{ $labels.instance }} end soon, or have ended"
          description: "Ask their issuers for new ones: fedcat labels --problems"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatlabelsending
      - alert: FedcatRestrictedOffers
        expr: fedcat_condition{name=~"reading_key_missing|groups_unconfirmed|groups_out_of_date"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Restricted offers on {{ $labels.instance }} need their provider: {{ $labels.name }}"
          description: "A reading key is missing, or groups wait to be checked or updated: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatrestrictedoffers
      - alert: FedcatSourceNeedsDecision
        expr: fedcat_condition{name="source_needs_decision"} > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "A source on {{ $labels.instance }} waits for a decision"
          description: "It was restored, may publish too much, or has lost many entries: fedcat source list"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatsourceneedsdecision
      - alert: FedcatSourcePaused
        expr: fedcat_condition{name="source_paused"} > 0
        for: 7d
        labels: {severity: info}
        annotations:
          summary: "A source on {{ $labels.instance }} has been paused for a week"
          description: "Its entries are not updated: fedcat source list"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatsourcepaused
      - alert: FedcatKeysNotExported
        expr: fedcat_condition{name="keys_not_exported"} > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has keys that exist nowhere else"
          description: "They would be lost with the machine: fedcat key export DIR"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatkeysnotexported
      - alert: FedcatBackupOld
        expr: fedcat_condition{name="backup_old"} > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no recent backup"
          description: "Enable or check the timer: systemctl status fedcat-backup"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatbackupold
      - alert: FedcatStoreDamaged
        expr: fedcat_condition{name=~"store_damaged|store_repaired"} > 0
        for: 1m
        # The metric has the severity.
        annotations:
          summary: "The database of {{ $labels.instance }} is or was damaged: {{ $labels.name }}"
          description: "Its disk or memory may be failing: fedcat status"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatstoredamaged
      - alert: FedcatSigningPaused
        expr: fedcat_condition{name="signing_paused"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} signs no heartbeats and starts no harvests"
          description: "No peer has confirmed its clock, or that its feeds are up to date: run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatsigningpaused
      - alert: FedcatNodeCloned
        expr: fedcat_condition{name="node_cloned"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Another machine seems to run with the keys of {{ $labels.instance }}"
          description: "Stop the copy before the two fork a feed, and run fedcat repair"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnodecloned
      - alert: FedcatNotReachable
        expr: fedcat_condition{name="not_reachable"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Other nodes cannot connect to {{ $labels.instance }}"
          description: "Check its announced address and the firewall: fedcat node"
          runbook_url: file:///usr/share/doc/fedcat/operate/troubleshooting.md#fedcatnotreachable
