/* The conditions that need an operator, in the order in which they are shown. A row has:
 *
 *   - the enumerator, and the name in JSON and metrics, which never changes;
 *   - the severity;
 *   - for how many seconds it must last before the log and the webhook announce it;
 *   - DETAILS_ABOVE if `status` has lines of its own for it, otherwise DETAILS_HERE;
 *   - the step of `fedcat repair` that fixes it, or NONE if it only prints the remedy;
 *   - its alert, which is also the heading of its runbook in docs/operate/troubleshooting.md;
 *   - what is wrong, and what to do. */
#ifndef FC_NODE_STATE_CONDITIONS_TABLE_H
#define FC_NODE_STATE_CONDITIONS_TABLE_H

/* clang-format off */
#define FC_CONDITION_TABLE(X) \
    X(STORE_FAILING, "store_failing", CRITICAL, 0, DETAILS_ABOVE, NONE, "FedcatDiskFull", \
      "The node cannot write to its database.", \
      "Free disk space. If there is enough, read the log.") \
    X(STORE_DAMAGED, "store_damaged", CRITICAL, 5, DETAILS_HERE, VERIFY, "FedcatStoreDamaged", \
      "The database is damaged, and the node has not been able to heal it.", \
      "Run fedcat repair.") \
    X(FEED_FORKED, "feed_forked", CRITICAL, 5, DETAILS_HERE, KEEP_KEY, "FedcatFeedContested", \
      "Other nodes hold a conflicting copy of a feed of this node, so it cannot publish.", \
      "Run fedcat repair.") \
    X(NO_ROOM_AT_ALL, "no_room_at_all", CRITICAL, 5, DETAILS_ABOVE, NONE, "FedcatNoRoom", \
      "So many feeds wait for disk space that the node also misses other feeds and the governors' decisions.", \
      "Free disk space or enlarge the disk.") \
    X(NOT_A_MEMBER, "not_a_member", CRITICAL, 300, DETAILS_ABOVE, NONE, "FedcatOperatorRevoked", \
      "Peers no longer accept this node, so its catalogue is not updated.", \
      "Ask the governors, or stop the node.") \
    X(KEY_CANNOT_SIGN, "key_cannot_sign", CRITICAL, 5, DETAILS_ABOVE, KEEP_KEY, "FedcatKeyCannotSign", \
      "A feed key is unusable, so its participant can neither publish nor delete.", \
      "Run fedcat repair.") \
    X(RESTORE_INCOMPLETE, "restore_incomplete", CRITICAL, 300, DETAILS_ABOVE, RESTORE, "FedcatRestoreIncomplete", \
      "A restore is not finished.", \
      "Run fedcat repair.") \
    X(OPERATOR_CERTIFICATE_ENDING, "operator_certificate_ending", CRITICAL, 5, DETAILS_HERE, NONE, "FedcatOperatorCertificateEnding", \
      "The operator's membership ends within 7 days, or has ended.", \
      "Contact the governors.") \
    X(GOVERNANCE_HALTED, "governance_halted", CRITICAL, 0, DETAILS_ABOVE, NONE, "FedcatGovernanceHalted", \
      "Two charters are rivals, so nobody can be admitted or removed.", \
      "Pin the one that the governors agree on.") \
    X(GOVERNANCE_SPLIT, "governance_split", CRITICAL, 3600, DETAILS_ABOVE, NONE, "FedcatGovernanceSplit", \
      "Other operators do not follow this node's charter.", \
      "Agree on one charter.") \
    X(KEYS_IMPOSED, "keys_imposed", CRITICAL, 0, DETAILS_ABOVE, NONE, "FedcatKeysImposed", \
      "The governors have chosen a member's keys.", \
      "Ask the member whether it agreed.") \
    X(ERASURE_OVERDUE, "erasure_overdue", CRITICAL, 900, DETAILS_ABOVE, ERASE, "FedcatErasureOverdue", \
      "Deleted text may still be in the node's files.", \
      "Run fedcat repair, which says what prevents the erasure.") \
    X(CONFIG_RELOAD_FAILED, "config_reload_failed", WARNING, 0, DETAILS_HERE, NONE, "FedcatConfigReloadFailed", \
      "The last reload was refused. The old configuration is in force, and the next start may fail.", \
      "Correct fedcat.yaml, check it with fedcat run --check, and reload.") \
    X(SETTING_UNUSABLE, "setting_unusable", WARNING, 5, DETAILS_HERE, NONE, "FedcatSettingUnusable", \
      "A setting does not work as it is written.", \
      "Correct it, and reload.") \
    X(RESTART_NEEDED, "restart_needed", WARNING, 3600, DETAILS_HERE, NONE, "FedcatSettingUnusable", \
      "A changed setting is not in force yet.", \
      "Restart the node, or undo the change.") \
    X(STORE_REPAIRED, "store_repaired", WARNING, 0, DETAILS_HERE, NONE, "FedcatStoreDamaged", \
      "Within the last day, the node has healed damage in its database.", \
      "Check the machine's disk and memory.") \
    X(NO_ROOM, "no_room", WARNING, 5, DETAILS_HERE, NONE, "FedcatNoRoom", \
      "The disk is too small for the catalogue, so the node is behind on some feeds.", \
      "Free disk space or enlarge the disk; the node then catches up.") \
    X(NO_ROOM_FOR_ERASURE, "no_room_for_erasure", WARNING, 3600, DETAILS_HERE, NONE, "FedcatNoRoom", \
      "The disk cannot hold the second copy of the database that is needed to erase deleted text.", \
      "Free disk space or enlarge the disk.") \
    X(TASK_FAILING, "task_failing", WARNING, 60, DETAILS_HERE, NONE, "FedcatTaskFailing", \
      "Some background work keeps failing.", \
      "Read the log. The node retries by itself.") \
    X(NOT_READY, "not_ready", WARNING, 3600, DETAILS_HERE, NONE, "FedcatNotReady", \
      "The node cannot serve the whole catalogue yet.", \
      "Wait if it is new, was just upgraded or awaits admission; otherwise check its peers.") \
    X(NO_PEERS, "no_peers", WARNING, 900, DETAILS_ABOVE, NONE, "FedcatAlone", \
      "The node is not connected to any other.", \
      "Check the network and the bootstrap addresses.") \
    X(BEHIND, "behind", WARNING, 900, DETAILS_ABOVE, NONE, "FedcatBehind", \
      "The node has not caught up with any peer for an hour.", \
      "Check its disk, its clock and fedcat peers.") \
    X(NO_NAME_SERVER, "no_name_server", WARNING, 600, DETAILS_ABOVE, NONE, "FedcatNoNames", \
      "Host names cannot be resolved.", \
      "Check /etc/resolv.conf and the firewall.") \
    X(CLOCK_DOUBTFUL, "clock_doubtful", WARNING, 300, DETAILS_ABOVE, NONE, "FedcatClock", \
      "This machine's time disagrees with that of its peers.", \
      "Check the time. If it is right, tell the members that fedcat clock names.") \
    X(SIGNING_PAUSED, "signing_paused", WARNING, 0, DETAILS_HERE, CLOCK, "FedcatSigningPaused", \
      "For 15 minutes the node has signed nothing by itself, or a change waits for a peer.", \
      "Check the time and the network, and run fedcat repair.") \
    X(NODE_CLONED, "node_cloned", WARNING, 0, DETAILS_HERE, CLOCK, "FedcatNodeCloned", \
      "Within the last hour, another machine seems to have run with this node's keys.", \
      "Stop the copy, and run fedcat repair. If it is not yours, add --stolen.") \
    X(NOT_REACHABLE, "not_reachable", WARNING, 0, DETAILS_HERE, NONE, "FedcatNotReachable", \
      "Other nodes cannot connect to the address that this node announces.", \
      "Check the address, the firewall and any port forwarding, or announce no address.") \
    X(FEED_HELD_BACK, "feed_held_back", WARNING, 900, DETAILS_ABOVE, NEW_KEY, "FedcatFeedHeldBack", \
      "A feed's changes do not spread, because one has a date in the future.", \
      "Set the clock, and run fedcat repair on the node that signs the feed. Or wait until that date.") \
    X(DOCUMENTS_MISSING, "documents_missing", WARNING, 21600, DETAILS_ABOVE, NONE, "FedcatContentsMissing", \
      "Some entries lack their documents.", \
      "If that lasts, ask their provider to start its node.") \
    X(CHECKPOINTS_DIFFER, "checkpoints_differ", WARNING, 3600, DETAILS_ABOVE, NONE, "FedcatCheckpointsDiffer", \
      "Other nodes do not hold the same entries as this one.", \
      "Find out which side gets no updates.") \
    X(FEED_ROLLED_BACK, "feed_rolled_back", WARNING, 0, DETAILS_HERE, NONE, "FedcatFeedRolledBack", \
      "A key replacement or a freeze has discarded changes within the last hour.", \
      "The log names the participant; tell it to repeat them.") \
    X(NEW_OWN_NODE, "new_own_node", WARNING, 0, DETAILS_HERE, NONE, "FedcatNewOwnNode", \
      "Within the last hour, a node was added in the name of a participant here.", \
      "If its owner did not add it, run fedcat repair --stolen.") \
    X(CHARTER_MISSING, "charter_missing", WARNING, 900, DETAILS_ABOVE, NONE, "FedcatCharterMissing", \
      "The node is waiting for a charter or its carry list.", \
      "Connect it to a peer.") \
    X(RIVAL_CHARTER, "rival_charter", WARNING, 0, DETAILS_ABOVE, NONE, "FedcatRivalCharter", \
      "Someone has used former governors' keys to sign a charter.", \
      "Tell the governors.") \
    X(PRIVACY_RULE_DOUBTFUL, "privacy_rule_doubtful", WARNING, 900, DETAILS_ABOVE, NONE, "FedcatPrivacyRuleDoubtful", \
      "Nodes may disagree on who may read the catalogue.", \
      "Ask the governors to sign the rule again.") \
    X(NODE_CLAIMED, "node_claimed", WARNING, 900, DETAILS_ABOVE, NONE, "FedcatNodeClaimed", \
      "Several members say that they run the same node.", \
      "Ask the one that does not to drop it.") \
    X(IDENTITY_CHANGED, "identity_changed", WARNING, 0, DETAILS_HERE, NONE, "FedcatIdentityChanged", \
      "Within the last week, the governors have changed the name, URL or identities of a member on this node.", \
      "Check that this is right, and that fedcat labels still lists its attestations.") \
    X(DECISIONS_LAPSED, "decisions_lapsed", WARNING, 3600, DETAILS_ABOVE, NONE, "FedcatDecisionsLapsed", \
      "Some decisions stopped counting when the governors changed.", \
      "Governors sign them again or dismiss them.") \
    X(DECISIONS_PENDING, "decisions_pending", WARNING, 259200, DETAILS_ABOVE, NONE, "FedcatDecisionsPending", \
      "Applications or records wait for a governor's signature.", \
      "Run fedcat review.") \
    X(RENEWALS_WAITING, "renewals_waiting", WARNING, 5, DETAILS_HERE, NONE, "FedcatDecisionsPending", \
      "Members' certificates end soon, and wait for the governors to renew them.", \
      "Run fedcat review, or remove the members that have gone.") \
    X(FORWARDING_FAILING, "forwarding_failing", WARNING, 3600, DETAILS_HERE, NONE, "FedcatForwardingFailing", \
      "A governor's node or the webhook does not accept what this node sends.", \
      "Correct or remove its URL.") \
    X(CERTIFICATE_ENDING, "certificate_ending", WARNING, 5, DETAILS_ABOVE, NONE, "FedcatCertificateEnding", \
      "The membership of a participant here ends within 30 days, or has ended.", \
      "Ask the governors to extend it.") \
    X(TLS_CERTIFICATE_ENDING, "tls_certificate_ending", WARNING, 5, DETAILS_HERE, NONE, "FedcatTlsCertificateEnding", \
      "The TLS certificate expires within 14 days, or has expired.", \
      "Replace its files; the node picks them up by itself.") \
    X(TLS_FILES_UNUSABLE, "tls_files_unusable", WARNING, 5, DETAILS_HERE, NONE, "FedcatSettingUnusable", \
      "The TLS files have changed but cannot be used, and the next start would fail.", \
      "Correct them; until then the node serves the old certificate.") \
    X(LABELS_ENDING, "labels_ending", WARNING, 5, DETAILS_ABOVE, NONE, "FedcatLabelsEnding", \
      "Attestations of offers published here end soon, or have ended.", \
      "Ask their issuers for new ones.") \
    X(READING_KEY_MISSING, "reading_key_missing", WARNING, 300, DETAILS_ABOVE, NONE, "FedcatRestrictedOffers", \
      "A participant here cannot open the restricted offers that are meant for it.", \
      "Import or replace its key with fedcat reading-key.") \
    X(GROUPS_UNCONFIRMED, "groups_unconfirmed", WARNING, 300, DETAILS_ABOVE, NONE, "FedcatRestrictedOffers", \
      "Restricted offers cannot be published until their groups have been checked.", \
      "Check the members, and confirm them with fedcat group confirm.") \
    X(GROUPS_OUT_OF_DATE, "groups_out_of_date", WARNING, 300, DETAILS_ABOVE, NONE, "FedcatRestrictedOffers", \
      "A group has changed, and the node lacks a key that it needs to follow that.", \
      "Run fedcat group refresh where the keys are.") \
    X(SOURCE_FAILING, "source_failing", WARNING, 21600, DETAILS_HERE, NONE, "FedcatSourceFailing", \
      "A source's last harvest failed, so its entries are not updated.", \
      "See fedcat source list. The node retries by itself.") \
    X(SOURCE_NEEDS_DECISION, "source_needs_decision", WARNING, 5, DETAILS_HERE, NONE, "FedcatSourceNeedsDecision", \
      "A source waits for a decision that the node cannot make.", \
      "See fedcat source list.") \
    X(MIRROR_FAILING, "mirror_failing", WARNING, 3600, DETAILS_ABOVE, NONE, "FedcatTaskFailing", \
      "The triple store does not take updates.", \
      "Check its address and the credentials.") \
    X(KEYS_NOT_EXPORTED, "keys_not_exported", WARNING, 86400, DETAILS_ABOVE, NONE, "FedcatKeysNotExported", \
      "Keys that cannot be replaced exist only on this machine.", \
      "Save them with fedcat key export DIR, and move DIR off the machine.") \
    X(BACKUP_OLD, "backup_old", WARNING, 86400, DETAILS_ABOVE, NONE, "FedcatBackupOld", \
      "The node has no recent backup.", \
      "Run fedcat backup DIR, or with the package: sudo systemctl enable --now fedcat-backup.timer") \
    X(FUTURE_VERSION, "future_version", INFO, 900, DETAILS_HERE, NONE, "FedcatFeedHeldBack", \
      "A peer has a version of a feed that is dated in the future, so this node cannot accept it yet.", \
      "If this machine's time is right, tell the feed's owner.") \
    X(SOURCE_PAUSED, "source_paused", INFO, 604800, DETAILS_HERE, NONE, "FedcatSourcePaused", \
      "A source is not being harvested, so its entries are not updated.", \
      "Resume or remove it.") \
    X(ENTRIES_BLOCKED, "entries_blocked", INFO, 0, DETAILS_ABOVE, NONE, "FedcatEntriesBlocked", \
      "No node serves some entries of a participant here, by the governors' decision.", \
      "Delete them, or ask the governors to lift that.")
/* clang-format on */

#endif
