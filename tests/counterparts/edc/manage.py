"""Fills an EDC through its management API, and has it read catalogues. The addresses of its APIs
are in EDC_MANAGEMENT and EDC_CONTROL."""

import json
import os
import urllib.error
import urllib.request

EDC = "https://w3id.org/edc/v0.0.1/ns/"
DCT = "http://purl.org/dc/terms/"
TERMS = "https://terms.example/"
CONTEXT = {"@vocab": EDC, "dct": DCT, "dcat": "http://www.w3.org/ns/dcat#"}
OFFER_CONTEXT = [
    None,
    "https://w3id.org/dspace/2025/1/odrl-profile.jsonld",
    "https://w3id.org/edc/dspace/v0.0.1",
]


def constraint(left, operator, right):
    """An ODRL constraint."""
    return {"leftOperand": left, "operator": operator, "rightOperand": right}


POLICIES = {
    "members": {
        "permission": [
            {"action": "use", "constraint": [constraint(TERMS + "membership", "eq", "active")]}
        ]
    },
    "research": {
        "permission": [
            {
                "action": "use",
                "constraint": [
                    {
                        "or": [
                            constraint("purpose", "isAnyOf", ["research", "teaching"]),
                            {
                                "and": [
                                    constraint(EDC + "inForceDate", "lteq", "2040-01-01T00:00:00Z"),
                                    constraint("count", "lt", 100),
                                ]
                            },
                        ]
                    }
                ],
                "duty": [{"action": "attribute"}],
            }
        ],
        "prohibition": [
            # ODRL's context misspells the IRI of "neq", which the connector then refuses.
            {"action": "sell", "constraint": [constraint("spatial", "odrl:neq", "EU")]},
            {"action": "archive"},
            {"action": "modify"},
        ],
        "obligation": [
            {
                "action": "delete",
                "constraint": [
                    constraint("elapsedTime", "gt", "P1Y"),
                    constraint("count", "gt", "5"),
                ],
            }
        ],
    },
    "open": {},
}


def send(method, url, body=None):
    """Returns the status and the JSON of the response."""
    request = urllib.request.Request(url, method=method)
    if body is not None:
        request.data = json.dumps({"@context": CONTEXT, **body}).encode()
        request.add_header("Content-Type", "application/json")
    try:
        with urllib.request.urlopen(request, timeout=300) as response:
            return response.status, json.loads(response.read() or "null")
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


def call(method, path, body=None):
    """A call to the management API that must succeed."""
    status, response = send(method, f"{os.environ['EDC_MANAGEMENT']}/v3/{path}", body)
    assert status < 300, f"{method} {path}: {status} {response}"
    return response


def asset(name, policy, title=None, storage="HttpData"):
    """An asset, with the property that the contract definitions select it by."""
    return {
        "@id": name,
        "@type": "Asset",
        "properties": {
            "name": title or f"Asset {name}",
            "description": "Messwerte für Straßen",
            "contenttype": "text/csv",
            "dct:type": {"@id": TERMS + policy.split()[-1]},
            "dcat:keyword": ["traffic", "roads"],
            "terms": policy,
        },
        "privateProperties": {"cost": "confidential"},
        "dataAddress": {"type": storage, "baseUrl": "https://backend.example/confidential"},
    }


def policy_definition(name, rules):
    """A policy, as the management API takes it."""
    policy = {"@context": "http://www.w3.org/ns/odrl.jsonld", "@type": "Set", **rules}
    return {"@id": name, "@type": "PolicyDefinition", "policy": policy}


def prepare():
    """Registers a data plane, and creates the policies and a contract definition for each."""
    control = os.environ["EDC_CONTROL"]
    # The connector lists a distribution for each transfer type of a registered data plane.
    data_plane = {
        "@id": "plane",
        "@type": "DataPlaneInstance",
        "url": f"{control}/no-data-plane",
        "allowedSourceTypes": ["HttpData"],
        "allowedTransferTypes": ["HttpData-PULL", "HttpData-PUSH"],
    }
    status, response = send("POST", f"{control}/v1/dataplanes", data_plane)
    assert status == 200, response
    for name, rules in POLICIES.items():
        call("POST", "policydefinitions", policy_definition(name, rules))
    for name in POLICIES:
        selector = {"operandLeft": EDC + "terms", "operator": "like", "operandRight": f"%{name}%"}
        policies = {"accessPolicyId": "open", "contractPolicyId": name}
        call("POST", "contractdefinitions", {"@id": name, "assetsSelector": selector, **policies})


def request(address, **members):
    """What every request to another connector has."""
    return {
        "counterPartyAddress": address,
        "counterPartyId": "did:web:other.example",
        "protocol": "dataspace-protocol-http:2025-1",
        **members,
    }


def catalogue(address, **query):
    """Has the connector request a page of a catalogue."""
    body = request(address, querySpec=query) if query else request(address)
    return call("POST", "catalog/request", {"@type": "CatalogRequest", **body})


def dataset(address, name):
    """Has the connector request a dataset. Returns the status and the response."""
    body = {"@type": "DatasetRequest", "@id": name, **request(address)}
    return send("POST", f"{os.environ['EDC_MANAGEMENT']}/v3/catalog/dataset/request", body)


def negotiate(listed, offer, provider):
    """Has the connector ask for a contract on an offer of a listed dataset, at the endpoint that
    the dataset names. Returns the negotiation's id."""
    address = listed["distribution"][0]["accessService"]["endpointURL"]
    policy = {"@context": OFFER_CONTEXT, **offer, "assigner": provider}
    policy["target"] = listed["@id"]
    body = {"@type": "ContractRequest", **request(address), EDC + "policy": policy}
    return call("POST", "contractnegotiations", body)["@id"]


def state_of(negotiation):
    """The state of a negotiation, such as FINALIZED."""
    return call("GET", f"contractnegotiations/{negotiation}/state")["state"]
