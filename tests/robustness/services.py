"""Services that have sizes, and what a node should say about the sizes.

As in cloud.py, the expected answer follows from the entries that the node itself holds, so it is
right whatever restores and crashes have done to them. The name and the blocks are the model's.
"""

from typing import NamedTuple
from urllib.parse import quote

from cloud import held
from federation import Participant, key_hash
from machines import Violation

WARNINGS = {"deprecated", "ended", "revoked", "unavailable", "service_missing"}
INHERITED = "hosting-only:EU jurisdiction-only:EU certified:iso-27001"


class Service(NamedTuple):
    participant: Participant
    key: str

    def sizes(self):
        return [f"{self.key}/plain", f"{self.key}/repeating"]

    def sheet(self):
        """One size names its provider, which must change nothing."""
        plain, repeating = self.sizes()
        return ("ID,Type,Title,Publisher,Variant of,vCPU,Data stored in,Registered office,"
                "Headquarters,Certifications\n"
                f"{self.key},Service,Compute {self.key.rpartition("/")[2]},,,,Lyon (FR),FR,FR,ISO 27001\n"
                f"{plain},Service,Small,,{self.key},2,,,,\n"
                f"{repeating},Service,Large,{self.participant.legal_name},{self.key},8,,,,\n")


def sizes_found(node, filters=""):
    answer = node.get(f"/v1/search?limit=200&q={quote(f'vcpu:stated {filters}')}")
    if not answer or answer["pending_offers"]:
        raise Violation("5 offers are not assembled", f"at {node}: {answer}")
    return {it["key"]: it for it in answer["hits"]}


def expected_of_sizes(federation, node, service):
    participant = service.participant
    if (participant.name, service.key) in federation.model.blocked or not held(
            node, participant, service.key):
        return {"inherits": False, "warnings": {"unavailable", "service_missing"},
                "lifecycle": ["unavailable"]}
    meta = node.get(f"/v1/participants/{participant.id}/entries/{key_hash(service.key)}/meta")
    status = meta and meta["status"]
    return {"inherits": True, "warnings": {status} - {"active"},
            "lifecycle": ["current" if status in ("active", "deprecated") else "unavailable"]}


def check_sizes(federation, node):
    services = [it for it in federation.services if not federation.feed(it.participant).revoked]
    if not services:
        return
    hits, inheriting = sizes_found(node), sizes_found(node, INHERITED)
    lifecycles = {it: sizes_found(node, f"lifecycle:{it}") for it in ("current", "unavailable")}
    for service in services:
        name = service.participant.legal_name
        named = sizes_found(node, f'origin:own provider:"{name}"')
        expected = expected_of_sizes(federation, node, service)
        for key in (it for it in service.sizes() if held(node, service.participant, it)):
            hit = hits.get(key, {})
            if key not in named or (hit.get("origin"), hit.get("provider")) != ("own", name):
                raise Violation("5 offer lost its provider", f"{key} of {name} at {node}: {hit}")
            found = {"inherits": key in inheriting, "warnings": WARNINGS & set(hit["warnings"]),
                     "lifecycle": [it for it in lifecycles if key in lifecycles[it]]}
            if any(found[it] != expected[it] for it in expected):
                raise Violation("5 size does not follow its service",
                                f"{key} at {node} has {found} instead of {expected}")
