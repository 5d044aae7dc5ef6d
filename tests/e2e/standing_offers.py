"""Writes the sheets of standing_offers.sh into the folder that is its argument.

These offers have changed their standing since they were published: their member has a new name,
their service has ended, and so on. Their titles begin with "Depot".
"""
import csv
import json
import pathlib
import sys
from typing import NamedTuple

SITE = "https://yard.example/"
OLD_NAME, NEW_NAME, RESELLER = "Old Yard", "Borealis", "Other Brand"


class Offer(NamedTuple):
    """An offer, and what every interface must say about it."""
    service: str = ""  # if it is a size
    price: int = 0  # in euros per month, and also its number of processors
    warning: str = ""
    status: str = "active"  # its own
    certificate: str = ""  # ISO 27001 is "attested", "claimed", or claimed but "withdrawn"
    is_resold: bool = False  # it later names RESELLER as its Publisher
    # It is a size that adds RESELLER to its service's provider. Hits then name their signer.
    has_two_providers: bool = False
    has_site: bool = True  # in Lyon
    has_law: bool = True  # only that of France

    def is_on_sale(self):
        return self.warning in ("", "deprecated")

    def warnings(self):
        if self.service and self.warning == "unavailable":
            return [self.warning, "service_missing"]
        return [self.warning] if self.warning else []


# The offers that are not on sale are the cheapest, so no order puts them last by chance.
OFFERS = {
    "renamed": Offer(certificate="attested"),
    "plain": Offer("renamed", 21, certificate="attested"),
    "repeating": Offer("renamed", 22, certificate="attested"),  # its service's Publisher
    "resold": Offer(certificate="withdrawn", is_resold=True),
    "slice": Offer("resold", 23, certificate="withdrawn", is_resold=True),
    "kept": Offer(certificate="withdrawn"),
    "rebadged": Offer("kept", 24, certificate="withdrawn", is_resold=True, has_law=False,
                      has_two_providers=True),
    "older": Offer(warning="deprecated", status="deprecated", certificate="attested"),
    "aging": Offer("older", 20, "deprecated", certificate="attested"),
    "stopped": Offer(warning="ended", status="ended", certificate="claimed"),
    "leftover": Offer("stopped", 1, "ended", certificate="claimed"),
    "faulty": Offer(warning="revoked", status="revoked", certificate="claimed"),
    "recalled": Offer("faulty", 2, "revoked", certificate="claimed"),
    "orphan": Offer("banned", 3, "unavailable", has_site=False, has_law=False),
    "summer": Offer("", 4, "expired"),
    "closed": Offer("", 5, "ended", "ended"),
    "cancelled": Offer("", 6, "revoked", "revoked"),
}
TAKEN_DOWN = {"banned": Offer(certificate="claimed")}
# The register's rows about companies that are not members. They are the newest entries.
STRANGERS = [f"Depot Depot {number}" for number in range(3)]

# How the page words each warning.
BADGES = {"deprecated": "Deprecated", "ended": "Ended", "revoked": "Revoked", "expired": "Expired",
          "unavailable": "Not available", "service_missing": "Its service is not in the catalogue"}


def wording(offer):
    """Regular expressions for text as in awkward_offers.py, and whether each must be found."""
    claim, withdrawn = "(Claimed|by the provider) ISO 27001", " Withdrawn by Yard Inspectors"
    found = {"Attested (for its service )?ISO/IEC 27001": offer.certificate == "attested",
             claim + withdrawn: offer.certificate == "withdrawn",
             f"{claim}(?!{withdrawn})": offer.certificate == "claimed",
             f"Stated by {NEW_NAME},? not by the provider": offer.is_resold,
             RESELLER: offer.is_resold,
             OLD_NAME: False,
             "Lyon|locations FR": offer.has_site}
    if offer.has_two_providers:
        del found[RESELLER]
    return found


def row(name, offer, reseller):
    cells = {"ID": SITE + name, "Type": "Service", "Title": f"Depot {name}",
             "Publisher": reseller if offer.is_resold else "",
             "Variant of": offer.service and SITE + offer.service}
    if name in ("renamed", "repeating"):
        cells["Publisher"] = OLD_NAME
    if offer.price:
        cells.update({"vCPU": offer.price, "Price": f"{offer.price} EUR/month"})
    if not offer.service:
        cells.update({"Data stored in": "Lyon (FR)", "Registered office": "FR",
                      "Headquarters": "FR"})
        if offer.certificate in ("claimed", "withdrawn"):
            cells["Certifications"] = "ISO 27001"
    if offer.warning == "expired":
        cells["Valid until"] = "2020-08-31"
    return cells


def write_sheet(path, rows):
    with open(path, "w", newline="") as file:
        writer = csv.DictWriter(file, list({column: 0 for it in rows for column in it}))
        writer.writeheader()
        writer.writerows(rows)


def register(status, strangers=()):
    """The rows about the member's services, and about strangers."""
    rows = [{"holder": SITE, "service": f"Certificate {name}", "offers": SITE + name,
             "status": status if it.certificate == "withdrawn" else "valid"}
            for name, it in OFFERS.items()
            if not it.service and it.certificate in ("attested", "withdrawn")]
    rows += [{"holder": f"Stranger {number}", "website": f"https://stranger{number}.example",
              "service": title, "status": "valid"} for number, title in enumerate(strangers)]
    return [{**it, "scheme": "ISO 27001", "number": f"Y-{number}"}
            for number, it in enumerate(rows)]


def write(folder):
    published = {**OFFERS, **TAKEN_DOWN}.items()
    write_sheet(folder / "yard.csv", [row(*it, "") for it in published])
    write_sheet(folder / "yard-resold.csv", [row(*it, RESELLER) for it in published])
    write_sheet(folder / "yard-valid.csv", register("valid"))
    write_sheet(folder / "yard-withdrawn.csv", register("withdrawn"))
    write_sheet(folder / "yard-strangers.csv", register("withdrawn", STRANGERS))
    (folder / "standing.json").write_text(json.dumps({"badges": BADGES, "offers": {
        name: {**it._asdict(), "is_on_sale": it.is_on_sale(), "wording": wording(it),
               "warnings": it.warnings()}
        for name, it in OFFERS.items()}}))


if __name__ == "__main__":
    write(pathlib.Path(sys.argv[1]))
