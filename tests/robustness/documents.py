"""The documents that participants publish. Each has a marker as its title."""

import io
import zipfile

DCAT, DCT, ODRL = \
    "http://www.w3.org/ns/dcat#", "http://purl.org/dc/terms/", "http://www.w3.org/ns/odrl/2/"
CONTEXT = {"dcat": DCAT, "dct": DCT, "odrl": ODRL}
FILE = "https://files.example/data.csv"
LARGE_FILES = 12


def dataset(key, marker):
    """It has a policy and a file, so that every interface lists it."""
    return {"@id": key, "@type": "dcat:Dataset", "dct:title": marker,
            "odrl:hasPolicy": {"@type": "odrl:Offer",
                               "odrl:permission": {"odrl:action": {"@id": "odrl:use"}}},
            "dcat:distribution": {"@type": "dcat:Distribution", "dcat:accessURL": {"@id": FILE}}}


def document(key, marker):
    return {"@context": CONTEXT, **dataset(key, marker)}


def credential(key, marker):
    return {"@context": ["https://www.w3.org/ns/credentials/v2", CONTEXT], "id": key,
            "type": ["VerifiableCredential"], "issuer": key.rsplit("/", 2)[0],
            "credentialSubject": dataset(key + "#subject", marker)}


def catalogue(markers):
    return f"@prefix dcat: <{DCAT}> . @prefix dct: <{DCT}> . @prefix odrl: <{ODRL}> .\n" + "".join(
        f'<{key}> a dcat:Dataset; dct:title "{marker}"; odrl:hasPolicy [a odrl:Offer; '
        f"odrl:permission [odrl:action odrl:use]]; dcat:distribution [a dcat:Distribution; "
        f"dcat:accessURL <{FILE}>] .\n" for key, marker in markers.items())


def event(key, marker):
    return {"specversion": "1.0", "type": "eu.gaia-x.credential", "source": "/shop", "id": "1",
            "time": "2026-01-01T00:00:00Z", "data": credential(key, marker)}


def large_dataset(key, marker, files):
    """It needs parts, whether public or restricted. Each file has the marker `files` in its URL."""
    return catalogue({key: marker}) + "".join(
        f"<{key}> dcat:distribution <{key}/{number}> . <{key}/{number}> a dcat:Distribution; "
        f"dcat:accessURL <https://files.example/{files}/{number}>; "
        f'<https://files.example/padding> "{"-" * 90000}" .\n' for number in range(LARGE_FILES))


def workbook(rows, hidden):
    """An XLSX file with one hidden row. It is not compressed, so its markers can be found."""
    schemas = "http://schemas.openxmlformats.org"
    main = f"{schemas}/spreadsheetml/2006/main"
    kinds = f"{schemas}/officeDocument/2006/relationships"

    def link(kind, target):
        return (f'<Relationships xmlns="{schemas}/package/2006/relationships">'
                f'<Relationship Id="r" Type="{kinds}/{kind}" Target="{target}"/></Relationships>')

    cells = "".join(f'<row hidden="{int(row is hidden)}">' + "".join(
        f'<c t="inlineStr"><is><t>{it}</t></is></c>' for it in row) + "</row>" for row in rows)
    with zipfile.ZipFile(file := io.BytesIO(), "w") as book:
        book.writestr("_rels/.rels", link("officeDocument", "xl/workbook.xml"))
        book.writestr("xl/_rels/workbook.xml.rels", link("worksheet", "offers.xml"))
        book.writestr("xl/workbook.xml", f'<workbook xmlns="{main}" xmlns:r="{kinds}"><sheets>'
                      '<sheet name="Offers" sheetId="1" r:id="r"/></sheets></workbook>')
        book.writestr("xl/offers.xml",
                      f'<worksheet xmlns="{main}"><sheetData>{cells}</sheetData></worksheet>')
    return file.getvalue()
