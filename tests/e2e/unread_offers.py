"""Prints offers that state countries in less obvious places, one on each line.

Each key is https://cloud.example/NAME.
"""
import json

BASE = "https://cloud.example/"


def address(country):
    return {"@type": "gx:Address", "gx:countryCode": country}


def centre(country):
    return {"@type": "gx:Datacenter", "gx:location": address(country)}


def company(country, **more):
    return {"@type": "gx:LegalPerson", "gx:name": "Wolke", "gx:legalAddress": address(country),
            "gx:headquartersAddress": address(country), **prefixed(more)}


def region(*centres):
    return {"@type": "gx:Region", "gx:address": address("DE"), "gx:aggregationOfResources": centres}


def prefixed(facts):
    return {"gx:" + name: value for name, value in facts.items()}


def link(name):
    return {"@id": BASE + name}


def entry(name, facts):
    print(json.dumps({"@context": {"gx": "https://w3id.org/gaia-x/2511#"}, **link(name), **facts}))


def offer(name, **facts):
    """It is German unless the facts say otherwise."""
    entry(name, {"@type": "gx:ServiceOffering", **prefixed(
        {"name": name, "hostedOn": centre("DE"), "providedBy": company("DE"), **facts})})


for code in ("FR", "US"):
    offer("backup-" + code, storageConfiguration={"gx:storageProtection": {
        "@type": "gx:BackupPolicy", "gx:backupLocation": centre(code)}})
    offer("dependency-" + code, dependsOn=link("base-" + code))
    offer("base-" + code, providedBy=company(code))
offer("dependency-unresolved", dependsOn=link("nowhere"))

entry("oulu", centre("FI"))
entry("leeds", centre("GB"))
for name, other in (("FI", "oulu"), ("GB", "leeds"), ("unresolved", "nowhere")):
    entry("sites-" + name, region(link("oulu"), link(other)))
    offer("region-" + name, hostedOn=link("sites-" + name))
offer("region-CH", hostedOn=region(centre("DE"), centre("CH")))

entry("parent", company("US"))
entry("company", company("DE", subOrganisationOf=link("parent")))
offer("company-linked", providedBy=link("company"))
offer("company-restated", providedBy={**link("company"), **company("DE")})

for code in ("AX", "RE", "MQ", "276", "GL", "FR-PF", "NL-CW"):
    offer("territory-" + code, hostedOn=centre(code), providedBy=company(code))
offer("territory-continent", hostedOn={"gx:location": {
    "@id": "http://publications.europa.eu/resource/authority/continent/EUROPE"}})

offer("leftover", failover={"gx:location": address("US")})
