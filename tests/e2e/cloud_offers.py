"""Writes cloud offers for the tests of a buyer's questions: python3 cloud_offers.py FOLDER.

Each key is https://cloud.example/NAME.
"""
import base64
import json
import pathlib
import sys

BASE = "https://cloud.example/"
CONTEXT = {"gx": "https://w3id.org/gaia-x/2511#", "schema": "https://schema.org/",
           "dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/",
           "adms": "http://www.w3.org/ns/adms#", "odrl": "http://www.w3.org/ns/odrl/2/"}
STATUS = "http://publications.europa.eu/resource/authority/distribution-status/"
NUTS = "http://data.europa.eu/nuts/code/"


def entry(name, kind, title, *parts):
    document = {"@context": CONTEXT, "@id": BASE + name, "@type": kind, "schema:name": title}
    for part in parts:
        document.update(part)
    return document


def service(name, *parts, kind="gx:ServiceOffering", title=None):
    return entry(name, kind, title or f"Offer {name}", *parts)


def dataset(name, *parts):
    return entry(name, "dcat:Dataset", f"Table {name}", *parts)


def stored(*sites):
    return {"gx:hostedOn": [
        {"gx:location": {"gx:countryCode": site} if site.isupper() else site} for site in sites]}


def company(name, seat, headquarters=None, parent=None):
    said = {"@type": "gx:LegalPerson", "schema:name": name,
            "gx:legalAddress": {"gx:countryCode": seat}}
    if headquarters:
        said["gx:headquartersAddress"] = {"gx:countryCode": headquarters}
    if parent:
        said["gx:subOrganisationOf"] = parent
    return said


def by(*facts, **more):
    return {"gx:providedBy": {**company(*facts), **more}}


def certified(*certificates):
    return {"schema:hasCertification": [
        {"@type": "schema:Certification",
         **{f"schema:{key}": value for key, value in
            ({"name": one} if isinstance(one, str) else one).items()}} for one in certificates]}


def costs(*plans):
    """Each plan is a list of (amount, currency, unit)."""
    return {"schema:offers": [{"@type": "schema:Offer", "schema:priceSpecification": [
        {"schema:price": amount, "schema:priceCurrency": currency, "schema:unitText": unit}
        for amount, currency, unit in plan]} for plan in plans]}


def use(constraint):
    return {"odrl:action": {"@id": "odrl:use"}, "odrl:constraint": constraint}


def equal(left, right):
    return {"odrl:leftOperand": {"@id": f"odrl:{left}"}, "odrl:operator": {"@id": "odrl:eq"},
            "odrl:rightOperand": right}


def joined(operator):
    both = {f"odrl:{operator}": [equal("purpose", "research"), equal("recipient", "member")]}
    return {"odrl:hasPolicy": {"@type": "odrl:Offer", "odrl:permission": use(both)}}


def forged():
    """A credential whose signature is not its issuer's. The key is that of RFC 8037."""
    def encode(data):
        raw = data if isinstance(data, bytes) else json.dumps(data).encode()
        return base64.urlsafe_b64encode(raw).decode().rstrip("=")
    issuer = "did:jwk:" + encode(
        {"crv": "Ed25519", "kty": "OKP", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"})
    return ".".join(map(encode, [
        {"alg": "EdDSA", "typ": "vc+jwt", "kid": issuer + "#0"},
        {"@context": ["https://www.w3.org/ns/credentials/v2", CONTEXT], "id": BASE + "forged",
         "type": ["VerifiableCredential"], "issuer": issuer,
         "credentialSubject": {"id": BASE + "forged#it", "type": "gx:ServiceOffering",
                               "schema:name": "Offer forged"}},
        bytes(range(63)) + b"\0"]))


OBJECTS = "gx:ObjectStorageServiceOffering"
AUDIT = "https://audit.example/4711"
OFFERS = [
    service("sovereign", stored("FR", "DE"),
            by("Nuage SAS", "FR", "FR", "none", **{"schema:email": "sales@nuage.example"}),
            {"gx:subContractors": "none", "gx:possiblePersonalDataTransfers": "none",
             "gx:dataPortability": {"gx:means": "S3 API", "gx:deletionTimeframe": "30 days",
                                    "gx:pricing": BASE + "switching"}},
            certified("SecNumCloud 3.2",
                      {"name": "ISO/IEC 27001:2022", "url": AUDIT, "expires": "2099-06-30",
                       "issuedBy": {"schema:name": "Audit & Co"}},
                      {"name": "Hébergeur de Données de Santé", "url": AUDIT}),
            costs([("0", "EUR", "once"), ("9", "EUR", "month")]), kind=OBJECTS),
    service("subsidiary", stored("IE"),
            by("Cloud Ireland Ltd", "IE", "IE", company("Cloud Inc.", "US", "US")),
            certified("SecNumCloud", "ISO 27001"), costs([("5", "EUR", "month")]), kind=OBJECTS),
    service("mirrored", stored("DE", "US"), by("Wolke GmbH", "DE", "DE"),
            {"gx:subContractors": {"gx:legalName": "Helpdesk Inc.",
                                   "gx:applicableJurisdiction": "US"}},
            certified("BSI C5:2020", "PCI DSS v5.0"),
            costs([("20", "EUR", "once"), ("250", "EUR", "month")]),
            kind="gx:BlockStorageServiceOffering"),
    service("lapsed", stored("NL"), by("Wolk BV", "NL", "NL"),
            certified({"name": "HDS v2.0", "expires": "2021-06-30"},
                      {"name": "ISO 27001", "validFrom": "2099-01-01"}, "Harbour Seal"),
            costs([("30", "EUR", "month")], [("12", "EUR", "month")], [("0.02", "EUR", "hour")]),
            {"schema:additionalType": {"@id": "urn:fedcat:category:database"}}),
    service("nordic", stored("NO", "SE"), by("Sky AS", "NO", "NO"),
            {"gx:dataAccountExport": {"gx:requestType": "API"}}, costs([("8", "NOK", "month")])),
    service("coded", stored("FR", "bhs"), by("Sites SA", "FR"),
            costs([("0.01", "EUR", "GB-month")]), kind=OBJECTS),
    service("linked", stored("FR"), by("Fille SA", "FR", "FR", {"@id": BASE + "unknown-parent"}),
            {"schema:offers": {"schema:price": "on request"}}),
    service("transfers", by("Chmura SA", "PL", "PL"),
            {"gx:possiblePersonalDataTransfers": {"gx:country": "IN"}, "schema:areaServed": "PL"},
            costs([("0", "EUR", "month")])),
    service("everywhere", {"schema:areaServed": "EU"}),
    service("scoped", {"gx:serviceScope": "Backups for clinics in Norway and beyond"}),
    service("titled", title="certified:secnumcloud hosting-only:EU"),
    service("retired", {"schema:creativeWorkStatus": "Retired"}),
    service("expired", {"schema:validThrough": "2020-01-01"}),
    {"id": BASE + "dome", "name": "Offer dome", "lifecycleStatus": "Launched",
     "productOfferingPrice": [
         {"priceType": "one time", "price": {"value": 0, "unit": "EUR"}},
         {"priceType": "recurring", "recurringChargePeriodType": "month",
          "price": {"value": 250, "unit": "EUR"}}]},
    dataset("occitanie", {"dct:spatial": {"@id": NUTS + "FRJ"}}),
    dataset("pyrenees", {"dct:spatial": {"@id": NUTS + "FRJ2"}}),
    dataset("toulouse", {"dct:spatial": {"@id": "https://sws.geonames.org/2972315/"}}),
    dataset("brittany", {"dct:spatial": {"@id": NUTS + "FRH"}}),
    dataset("files", {"dcat:distribution": [
        {"dcat:downloadURL": {"@id": f"{BASE}{name}.csv"}, "adms:status": {"@id": STATUS + status}}
        for name, status in [("first", "WITHDRAWN"), ("second", "COMPLETED")]]}),
    dataset("either", joined("or")),
    dataset("both", joined("and")),
    dataset("options", {"odrl:hasPolicy": [
        {"@id": "urn:offer:1", "@type": "odrl:Offer",
         "odrl:permission": use(equal("purpose", "research")),
         "odrl:prohibition": {"odrl:action": {"@id": "odrl:commercialize"}}},
        {"@id": "urn:offer:2", "@type": "odrl:Offer",
         "odrl:obligation": {"odrl:action": {"@id": "odrl:compensate"}}}]}),
]


def main():
    folder = pathlib.Path(sys.argv[1])
    folder.mkdir(exist_ok=True)
    (folder / "offers.json").write_text(json.dumps(OFFERS), encoding="utf-8")
    (folder / "forged.jwt").write_text(forged(), encoding="ascii")


if __name__ == "__main__":
    main()
