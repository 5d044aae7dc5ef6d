"""The steps of the test that need JSON.

    check.py STEP CONNECTOR NODE    the last two are Dataspace Protocol endpoints
"""

import json
import sys
import time

import manage
from manage import DCT, EDC, TERMS

ODRL = "http://www.w3.org/ns/odrl/2/"
PROVIDER = "did:web:provider.example"
ODD_IDS = ["Traffic data 2024", "urn:example:iri", "https://data.example/a#b", "a/b ü?%41"]
NUMBERED_IDS = [f"asset-{number}" for number in range(100)]
step, connector, node = sys.argv[1:]


def fill():
    """More assets than two pages hold."""
    manage.prepare()
    for name in ODD_IDS + NUMBERED_IDS:
        manage.call("POST", "assets", manage.asset(name, "members"))
    manage.call("POST", "assets", manage.asset("both", "members research"))
    manage.call("POST", "assets", manage.asset("free", "open"))
    # No data plane serves this one, so it has no distribution.
    manage.call("POST", "assets", manage.asset("stored", "members", storage="AmazonS3"))


def change():
    """Changes an asset and a policy, and deletes an asset."""
    manage.call("PUT", "assets", manage.asset("asset-1", "members", title="Renamed"))
    rules = {**manage.POLICIES["research"], "prohibition": [{"action": "distribute"}]}
    manage.call("PUT", "policydefinitions/research", manage.policy_definition("research", rules))
    manage.call("DELETE", "assets/asset-2")


def datasets(address, limit=50, **query):
    """All datasets by id. The connector does not follow links, so it pages by offset."""
    found, offset = {}, 0
    while True:
        page = manage.catalogue(address, offset=offset, limit=limit, **query).get("dataset", [])
        assert len(page) <= limit and not found.keys() & {item["@id"] for item in page}
        found.update({item["@id"]: item for item in page})
        offset += limit
        if len(page) < limit:
            return found


def spelled_out(value, key=None):
    """An offer with full IRIs and without empty lists. Lists keep their order. The last part of
    the id is dropped, because the connector generates it for each response."""
    if isinstance(value, dict):
        return {name: spelled_out(item, name) for name, item in value.items() if item != []}
    if isinstance(value, list):
        items = [spelled_out(item) for item in value]
        return items[0] if key == "rightOperand" and len(items) == 1 else items
    if key == "@id":
        return value.rsplit(":", 1)[0]
    return EDC + value if value == "inForceDate" else value.replace("odrl:", ODRL)


def summary(dataset):
    """What a consumer needs of a dataset."""
    return {
        "name": dataset.get("edc:name") or dataset["dct:title"],
        "type": dataset["dct:type"],
        "keywords": sorted(dataset["dcat:keyword"]),
        "offers": sorted(map(spelled_out, dataset["hasPolicy"]), key=lambda offer: offer["@id"]),
        "distributions": sorted(
            (item["format"], item["accessService"]["endpointURL"])
            for item in dataset["distribution"]
        ),
    }


def compare():
    """The node offers what the connector offers."""
    theirs, ours = datasets(connector), datasets(node)
    assert theirs.pop("stored")["distribution"] == []
    assert len(theirs) > 100 and ours.keys() == theirs.keys(), ours.keys() ^ theirs.keys()
    for name, dataset in theirs.items():
        assert summary(ours[name]) == summary(dataset), f"{ours[name]}\nis not\n{dataset}"
    assert ours["asset-0"]["hasPolicy"][0]["permission"] == manage.POLICIES["members"]["permission"]
    assert "confidential" not in json.dumps(ours)


def negotiate():
    """The connector takes offers from the node's catalogue to their provider, which is itself. It
    accepts an agreement only if that equals the offer."""
    listed = datasets(node)
    pending = {
        manage.negotiate(listed[name], offer, PROVIDER): offer
        for name in ("both", "free", "Traffic data 2024")
        for offer in listed[name]["hasPolicy"]
    }
    assert len(pending) == 4
    deadline = time.monotonic() + 300
    for negotiation, offer in pending.items():
        while (state := manage.state_of(negotiation)) != "FINALIZED":
            assert state != "TERMINATED" and time.monotonic() < deadline, f"{state}: {offer}"
            time.sleep(0.5)


def matching(address, left, operator, right):
    """The ids that a filter finds, in pages of seven."""
    criterion = {"operandLeft": left, "operator": operator, "operandRight": right}
    return set(datasets(address, 7, filterExpression=[criterion]))


def filter_catalogue():
    """The node understands the connector's filters as the connector itself does."""
    for *criterion, expected in (
        (EDC + "id", "=", "asset-7", {"asset-7"}),
        (EDC + "id", "in", ["both", "free"], {"both", "free"}),
        (EDC + "name", "like", "%asset-3_", set(NUMBERED_IDS[30:40])),
        (EDC + "name", "ilike", "RENAMED", {"asset-1"}),
        (EDC + "terms", "!=", "members", {"both", "free"}),
        (f"'{DCT}type'.'@id'", "=", TERMS + "Other", set()),
        (f"'{DCT}type'.'@id'", "=", TERMS + "research", {"both"}),
    ):
        for address in (connector, node):
            found = matching(address, *criterion)
            assert found == expected, f"{address}: {criterion} finds {found}"


def read():
    """The connector reads a catalogue that also has the project's samples."""
    assert len(manage.catalogue(node)["dataset"]) == 50
    listed = datasets(node, 40)
    assert list(listed) == list(datasets(node, 500))
    sample = "https://moselfin.example/credentials/esg-quelle"
    for name in (sample, "both", "Traffic data 2024", "urn:example:iri"):
        status, dataset = manage.dataset(node, name)
        assert status == 200 and dataset["@id"] == name, dataset
        assert dataset["hasPolicy"] == listed[name]["hasPolicy"]
    # The connector puts an id into the URL as it is, so its user must encode "#", "?" and "%".
    assert manage.dataset(node, "https://data.example/a%23b")[1]["@id"] == ODD_IDS[2]
    status, error = manage.dataset(node, "asset-2")
    assert status == 502 and "there is no offer with that id" in error, error

    # It hands catalogues on without parsing them. So it is also asked to store each sample offer.
    samples = [dataset for dataset in listed.values() if EDC + "id" not in dataset]
    assert len(samples) > 40
    for offer in (offer for dataset in samples for offer in dataset["hasPolicy"]):
        policy = {"@context": manage.OFFER_CONTEXT, **offer, "@type": "Set"}
        manage.call("POST", "policydefinitions", {"@type": "PolicyDefinition", "policy": policy})


STEPS = {
    "fill": fill,
    "change": change,
    "compare": compare,
    "negotiate": negotiate,
    "filter": filter_catalogue,
    "read": read,
}
STEPS[step]()
