"""Each provider's cloud offer, and whether a node should find it attested.

The model does not follow these entries. The expected answer is worked out from what the node itself
lists, so it holds whatever takedowns, restores and crashes have done to them.
"""

import collections
import json
import sys
from pathlib import Path

from federation import key_hash
from machines import Violation

sys.path.append(str(Path(__file__).parent.parent / "e2e"))
import labels  # noqa: E402

HOUSE = labels.Signer("did:web:house.example")
LIST = "https://house.example/cloud/list"
LEVEL, SCHEME, MIRRORED_SCHEME = "gaia-x-l2", "secnumcloud", "fedramp"
MIRROR_SOURCE = "register"


class Cloud(labels.Provider):
    def __init__(self, participant, index):
        super().__init__(participant.name.lower(), folder="cloud/")
        self.participant, self.index = participant, index  # in the status list
        self.entries = [self.offer("offer"), *self.linked()]
        self.key, self.label_key = self.base + "offer", f"https://house.example/cloud/{index}"
        self.company_number = f"siren:{index}"
        self.is_revoked = False  # every node has seen that
        self.may_be_revoked = False


def held(node, participant, key, must_be_active=False):
    """The entry's document if the node shows it, else None."""
    path = f"/v1/participants/{participant.id}/entries/{key_hash(key)}"
    meta = node.get(path + "/meta")
    if not meta or meta["hidden"] or must_be_active and meta["status"] != "active":
        return None
    answer = node.request("GET", path, token=node.token("guest"), quiet=True)
    return answer.text if answer.status == 200 else None


def carried(federation, node, key):
    return list(filter(None, (held(node, it, key) for it in federation.participants.values())))


def is_intact(node, cloud, entry):
    """An edit ends a label. A deleted or inactive linked entry only makes its facts unknown."""
    is_linked = entry["id"] != cloud.key
    text = held(node, cloud.participant, entry["id"], True)
    return json.loads(text) == entry if text else is_linked


def has_label(federation, node, cloud, issuers):
    """True, False, or None if a list that no feed carries may decide it."""
    intact = all(is_intact(node, cloud, it) for it in cloud.entries)
    if not intact or HOUSE.did not in issuers or not carried(federation, node, cloud.label_key):
        return False
    lists = carried(federation, node, LIST)
    if cloud.is_revoked or any(cloud.index in labels.revoked_by(it) for it in lists):
        cloud.is_revoked = True
        return False
    return True if lists and not cloud.may_be_revoked else None


def is_in_register(federation, node, cloud, issuers):
    keeper = federation.participants[federation.north.operator]
    rows = (json.loads(held(node, keeper, it, True) or "{}") for it in federation.register_keys)
    # `register list` also gives the keeper's mirrored rows, which is_in_mirror judges.
    return keeper.id in issuers and keeper is not cloud.participant and any(
        it.get("certificationStatus") == "CertificationActive" and "isBasedOn" not in it
        and it["about"]["identifier"] == cloud.participant.id for it in rows) \
        and bool(held(node, cloud.participant, cloud.key))


def mirrored_numbers(node, keeper):
    """The company numbers of the keeper's active rows, if their list has been checked."""
    listed = node.run("list", "--participant", keeper.id, "--prefix", "urn:fedcat:register:",
                      "--json", quiet=True).objects()
    rows = [json.loads(held(node, keeper, it["key"], True) or "{}") for it in listed]
    return {it["about"]["companyNumbers"][0] for it in rows
            if "isBasedOn" in it and it["certificationStatus"] == "CertificationActive"
            and json.loads(held(node, keeper, it["isBasedOn"], True) or "{}").get("checked")}


def is_in_mirror(federation, node, cloud, _):
    keeper = federation.participants[federation.north.operator]
    if keeper is cloud.participant or not rules_list(node, "mirror", "mirrors"):
        return False
    owners = collections.defaultdict(list)
    for identity in rules_list(node, "identity", "identities"):
        owners[identity["numbers"][0]].append(identity["participant"])
    return bool(held(node, cloud.participant, cloud.key)) and any(
        owners[it] == [cloud.participant.id] for it in mirrored_numbers(node, keeper))


def rules_list(node, command, section):
    return node.run("rules", command, "list", "--json", quiet=True).objects()[0][section]


def issuers_at(node):
    return {it.get("id") or it["participant"] for it in rules_list(node, "issuer", "issuers")}


def found(node, scheme):
    answer = node.get(f"/v1/search?attested={scheme}&limit=200")
    if not answer or answer["pending_offers"]:
        raise Violation("5 attestations are not settled", f"at {node}: {answer}")
    return {(it["participant"], it["key"]) for it in answer["hits"]}


def check_attested(federation, node):
    if not federation.clouds:
        return
    issuers = issuers_at(node)
    for scheme, expects in ((LEVEL, has_label), (SCHEME, is_in_register),
                            (MIRRORED_SCHEME, is_in_mirror)):
        expected = {(it.participant.id, it.key): expects(federation, node, it, issuers)
                    for it in federation.clouds.values()}
        hits = found(node, scheme)
        for offer in hits | set(expected):
            if expected.get(offer, False) not in (None, offer in hits):
                raise Violation("5 wrong attestation", f"attested:{scheme} at {node} "
                                f"{'finds' if offer in hits else 'lacks'} {offer[1]}")
