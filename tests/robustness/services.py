"""Services that have sizes, and what a node should say about the sizes.

A cell ("price", key) of the model holds what the public may see of a service or a size: its price,
or None if it is not shown. As in cloud.py, a size's standing follows from the entries that the node
itself holds, so it is right whatever restores and crashes have done to them.
"""

from typing import NamedTuple
from urllib.parse import quote

from cloud import held
from federation import Participant, key_hash
from machines import Violation

WARNINGS = {"deprecated", "ended", "revoked", "unavailable", "service_missing"}
PRICES, NO_PRICE = (70, 200), "no price"  # of the sizes, and of their service
INHERITED = "hosting-only:EU jurisdiction-only:EU certified:iso-27001"


class Service(NamedTuple):
    participant: Participant
    key: str

    def sizes(self):
        return [f"{self.key}/plain", f"{self.key}/repeating"]

    def sheet(self, prices=PRICES):
        """One size names its provider, which must change nothing."""
        (plain, repeating), name = self.sizes(), self.key.rpartition("/")[2]
        return ("ID,Type,Title,Publisher,Variant of,vCPU,Data stored in,Registered office,"
                "Headquarters,Certifications,Price (EUR/month)\n"
                f"{self.key},Service,Compute {name},,,,Lyon (FR),FR,FR,ISO 27001,\n"
                f"{plain},Service,Small,,{self.key},2,,,,,{prices[0]}\n"
                f"{repeating},Service,Large,{self.participant.legal_name},{self.key},8,,,,,"
                f"{prices[1]}\n")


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


def check_prices(federation, node, service, hits):
    """A held row keeps its entry, and no interruption leaves a size without its service."""
    participant, feed = service.participant, federation.feed(service.participant)
    sizes = {key: it["monthly"]["amount"] for key, it in hits.items()
             if it.get("variant_of") == service.key}
    if sizes.keys() - service.sizes():
        raise Violation("2 size is on sale twice", f"{node} has {sorted(sizes)}")
    found = {key: sizes.get(key) for key in service.sizes()}
    if not federation.model.may_be_blocked(participant.name, service.key):
        found[service.key] = NO_PRICE if held(node, participant, service.key) else None
        if sizes and not found[service.key] and service not in federation.orphaned:
            raise Violation("5 size was left without its service", f"{node} has {sorted(sizes)}")
    for key, price in found.items():
        if price not in feed.cells["price", key]:
            raise Violation("1 wrong price", f"{key} at {node} has {price}, "
                            f"and the model {feed.cells['price', key]}")


def check_sizes(federation, node):
    services = [it for it in federation.services if not federation.feed(it.participant).revoked]
    if not services:
        return
    hits, inheriting = sizes_found(node), sizes_found(node, INHERITED)
    lifecycles = {it: sizes_found(node, f"lifecycle:{it}") for it in ("current", "unavailable")}
    for service in services:
        check_prices(federation, node, service, hits)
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
