"""Writes the offers and labels of attestations.mjs into the folder that is its argument."""
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parent.parent / "e2e"))
from labels import Provider, Signer, lines  # noqa: E402

LIST = "https://house.example/list"
provider, house = Provider("hub-fr", seat="FR"), Signer("did:web:house.example")
forger = Signer(house.did, "forged")


def offer(name, claims, more=None):
    stated = [{"type": "schema:Certification", "schema:name": one} for one in claims]
    return provider.offer(name, f"Vault {name}",
                          {"schema:hasCertification": stated, **(more or {})})


def label(signer, name, listed, **more):
    return signer.label(f"https://house.example/{name}", [listed, *provider.linked()], **more)


labelled = offer("labelled", ["Gaia-X Label Level 2", "ISO 9001"])
revoked = offer("revoked", [])
boastful = offer("boastful", ["Gaia-X Label Level 3"],
                 {"gx:hostedOn": provider.link("elsewhere"), "schema:name": "=Vault boastful"})
files = {
    "key.jwk": json.dumps(house.jwk),
    "offers.ndjson": lines([labelled, revoked, boastful, *provider.linked(),
                            label(forger, "forged", boastful, level="L3")]),
    "labels.ndjson": lines([label(house, "good", labelled, status=(LIST, 1)),
                            label(house, "bad", revoked, status=(LIST, 2)),
                            house.status_list(LIST, [2])]),
    "register.csv": "holder,scheme,status,service,offers,valid until,scope\n"
                    f"Hub Loire SAS,SecNumCloud,valid,<b>Coffre</b>,{labelled['id']},2099-01-31,"
                    "Storage in Paris\n"
                    "Hub Loire SAS,ISO 27001,valid,,,2099-06-30,Head office\n",
}
for name, text in files.items():
    pathlib.Path(sys.argv[1], name).write_text(text)
