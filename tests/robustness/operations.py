"""The table of operations, and the faults. A new feature adds a row.

An operation takes the federation and the step's random choices. It acts as the manual says, tells
the model what it did, and returns "done", "refused" or "unknown". It may raise Skip before that.
"""

import attestations
import charters
import clocks
import clones
import damage
import feed_keys
import governance
import hand_made
import holds
import isolation
import maintenance
import mirrors
import old_backups
import parts
import readers
import recovery
import sheets
import snapshots
import sources
import standing
import tokens
import writes
from checks import check_strangers, settle
from federation import Skip


def pick_node(federation, step, fits):
    node = step.pick(it for it in federation.nodes if not it.paused and fits(it))
    federation.touched.add(node)
    return node


def kill(federation, step):
    pick_node(federation, step, lambda it: it.process).kill()


def kill_in_flight(federation, step):
    """The next write, key replacement, erasure, repair or reindex is cut off."""
    federation.kill_after = step.pick(range(1, 40)) / 2000
    federation.touched = federation.site.killed_in_flight


def stop(federation, step):
    pick_node(federation, step, lambda it: it.process).stop()


def start(federation, step):
    pick_node(federation, step, lambda it: not it.process).start()


def pause(federation, step):
    pick_node(federation, step, lambda it: it.process).pause(True)


def damage_links(federation, step, conditions):
    """Between a node and one hub, or all."""
    node, condition = pick_node(federation, step, bool), step.pick(conditions)
    hubs = step.shuffled(it for it in federation.members() if it.hub and it is not node)
    for hub in hubs[:step.pick([1, 2, 2])]:
        federation.site.note(f"# the link between {node} and {hub} is {condition}")
        federation.site.links[frozenset((node, hub))] = condition


def fill_disk(federation, step):
    if not federation.site.may_mount:
        raise Skip
    node = pick_node(federation, step, lambda it: not it.full and it.is_under_test())
    for participant in recovery.signed_at(federation, node):
        node.token("owner", participant)
    node.fill_disk(step.pick([0, 0, 8192, 65536, 1 << 20]))


def let_settle(federation, step):
    settle(federation, step)
    federation.touched.update(federation.nodes)


def read(federation, step):
    check_strangers(federation, step, pick_node(federation, step, lambda it: it.process))


# name: (weight, function)
OPERATIONS = {
    "publish": (10, writes.putting(writes.publish)),
    "post": (5, writes.putting(writes.post)),
    "put": (3, writes.putting(writes.replace, edits=True)),
    "xfsc-put": (3, writes.putting(writes.xfsc_put, status="active")),
    "post-event": (2, writes.putting(writes.post_event)),
    "follow": (1, writes.putting(writes.follow, takes_audience=False, replaces=False)),
    "delete": (7, writes.delete),
    "set-status": (4, writes.set_status),
    "import": (6, writes.import_catalogue),
    "burst": (0.7, writes.burst),
    "import-sheet": (3, sheets.import_sheet),
    "export-sheet": (3, sheets.export_sheet),
    "import-export": (4, sheets.import_export),
    "import-large": (1, parts.import_dataset),
    "move-large-by-sheet": (1, parts.on_large(parts.move_by_sheet)),
    "move-large-by-put": (1, parts.on_large(parts.move_by_put)),
    "set-large-status": (0.5, parts.on_large(writes.set_status_of)),
    "delete-large": (0.5, parts.on_large(writes.delete_key)),
    "harvest": (4, sources.on_source(sources.harvest)),
    "withdraw": (1, sources.on_source(sources.withdraw)),
    "max-delete": (1, sources.on_source(lambda *both: sources.withdraw(*both, unlimited=True))),
    "change-source": (2, sources.on_source(sources.change_source)),
    "remove-source": (0.7, sources.on_source(sources.remove_source)),
    "damage-harvested": (1, sources.on_source(sources.damage_harvested)),
    "harvest-own-key": (0.7, sources.on_source(sources.harvest_own_key)),
    "limit-rate": (0.7, sources.on_source(sources.limit_rate)),
    "sign-offline": (2, writes.sign_offline),
    "link": (2, attestations.link),
    "label": (2, attestations.label),
    "change-linked": (1, attestations.with_label(attestations.change_linked)),
    "revoke-label": (0.7, attestations.with_label(attestations.revoke_label)),
    "delete-status-list": (0.5, attestations.with_label(attestations.delete_status_list)),
    "register": (1, attestations.with_label(attestations.import_register)),
    "issuers": (2, attestations.change_issuers),
    "mirror": (0.5, mirrors.change_mirror),
    "identity": (1, attestations.with_label(mirrors.change_identity)),
    "harvest-register": (1.5, attestations.with_label(mirrors.harvest_register)),
    "end-service": (2, standing.end_service),
    "drop-price": (1, holds.on_service(holds.drop_price)),
    "rename-id-column": (0.5, holds.on_service(holds.rename_id_column)),
    "delete-service": (1, holds.on_service(holds.delete_service)),
    "restrict-service": (1, holds.on_service(holds.restrict_service)),
    "retitled-row": (0.7, holds.retitled_row),
    "hidden-row": (0.7, holds.hidden_row),
    "confidential-row": (0.7, holds.confidential_row),
    "group": (7, readers.change_group),
    "replace-reading-key": (2, readers.replace_reading_key),
    "lend-reading-key": (3, readers.lend_reading_key),
    "revoke-token": (1, tokens.revoke_token),
    "add-colleague": (1.5, tokens.add_colleague),
    "replace-token": (1.5, lambda *both: tokens.change_colleague(*both, replaces=True)),
    "remove-colleague": (1, lambda *both: tokens.change_colleague(*both, replaces=False)),
    "admit": (1, governance.admit),
    "revoke": (1.5, governance.revoke),
    "readmit": (2, governance.readmit),
    "expire": (0.7, governance.expire),
    "renew": (1, governance.renew),
    "rename": (1, standing.rename),
    "leave": (0.4, governance.leave),
    "takedown": (2, governance.take_down_version),
    "local-takedown": (1.5, governance.take_down_locally),
    "block": (2, governance.block),
    "lift-block": (2, governance.lift_block),
    "revoke-on-page": (0.7, governance.on_page(governance.revoke)),
    "unfreeze-on-page": (0.7, governance.on_page(governance.unfreeze)),
    "block-on-page": (1, governance.on_page(governance.block)),
    "lift-on-page": (1, governance.on_page(governance.lift_block)),
    "private": (1.5, governance.switch_privacy),
    "rules": (0.7, governance.change_rules),
    "restricted-rule": (1, governance.switch_restricted),
    "quorum": (1, charters.change_quorum),
    "rotate": (1.5, charters.rotate),
    "rotate-late": (1, charters.rotate_late),
    "dispute": (1, charters.dispute),
    "pin": (3, charters.pin),
    "retired-governor": (3, charters.sign_as_retired_governor),
    "stray-carry-list": (1, hand_made.post_carry_list),
    "padded-decision": (1, hand_made.pad_decision),
    "highest-g": (0.4, hand_made.sign_highest_g),
    "highest-incarnation": (0.4, hand_made.sign_highest_incarnation),
    "late-private-on": (0.4, hand_made.sign_late_private_on),
    "rival-charter": (0.4, hand_made.sign_rival),
    "impose-key": (0.5, hand_made.impose_feed_key),
    "claim-node": (0.4, hand_made.claim_node),
    "stray-part": (0.4, hand_made.publish_stray_part),
    "backup": (2, recovery.back_up),
    "restore-store": (2, recovery.restore_store),
    "replace-machine": (2, recovery.replace_machine),
    "restore-old-backup": (1, old_backups.restore_old_backup),
    "export-keys": (1.5, maintenance.export_keys),
    "takeover": (2, recovery.take_over),
    "recover": (1.5, recovery.recover_key),
    "add-node": (1.5, recovery.add_node),
    "drop-node": (0.7, recovery.drop_node),
    "erase": (2, maintenance.erase),
    "reindex": (1, maintenance.reindex),
    "verify-repair": (0.7, maintenance.verify_and_repair),
    "reload": (1, maintenance.reload),
    "upgrade": (1, maintenance.upgrade),
    "kill": (2, kill),
    "kill-in-flight": (3, kill_in_flight),
    "stop": (1, stop),
    "start": (3, start),
    "pause": (1.5, pause),
    "cut-links": (3, lambda *both: damage_links(*both, ["cut", "stalled"])),
    "slow-links": (1, lambda *both: damage_links(*both, ["slow"])),
    "fill-disk": (2, fill_disk),
    "jump-clock": (0.4, clocks.jump),
    "start-with-wrong-clock": (0.4, clocks.start_wrong),
    "publish-ahead": (0.1, clocks.publish_ahead),
    "wrong-peer-clocks": (0.1, clocks.mislead),
    "boot-all-ahead": (0.05, clocks.boot_all_ahead),
    "suspend-all": (0.02, clocks.suspend_all),
    "restart-often": (0.05, isolation.restart_often),
    "reach-own-hub": (0.05, isolation.reach_own_hub),
    "publish-alone": (0.1, isolation.publish_alone),
    "roll-back": (0.3, snapshots.roll_back),
    "roll-back-alone": (0.3, snapshots.roll_back_alone),
    "roll-back-twice": (0.1, snapshots.roll_back_twice),
    "roll-back-with-standby": (0.1, snapshots.roll_back_with_standby),
    "roll-back-unheard": (0.1, snapshots.roll_back_unheard),
    "clone": (0.3, clones.run_clone),
    "start-old-snapshot": (0.1, clones.start_old_snapshot),
    "steal-key": (0.2, feed_keys.steal_key),
    "lose-counter": (0.2, feed_keys.lose_counter),
    "kill-repair": (0.2, feed_keys.kill_repair),
    "flip-bits": (0.5, damage.flip_bits),
    "flip-bits-alone": (0.3, damage.flip_bits_alone),
    "read": (2, read),
    "settle": (4, let_settle),
}

# An operation that is rarely possible, and the steps that make it so.
PREPARED_BY = {
    "readmit": ["revoke"],
    "renew": ["expire"],
    "lift-block": ["pin", "settle", "block"],
    "lift-on-page": ["pin", "settle", "block"],
    "revoke-on-page": ["pin", "settle"],
    "unfreeze-on-page": ["pin", "settle", "revoke"],
    "move-large-by-put": ["settle"],
    "pin": ["dispute"],
    "revoke-label": ["issuers"],
    "register": ["issuers"],
    "retired-governor": ["rotate", "settle"],
    "late-private-on": ["pin"],
    "rival-charter": ["pin"],
    "impose-key": ["pin"],
    "start": ["stop"],
}
