"""Writes an XLSX file from the table on standard input, whose cells are separated by "|".

A cell of the form "0.5 as 0%" is a number with a format code. Any other is text.
Usage: formatted_workbook.py FILE
"""
import sys
import zipfile
from xml.sax.saxutils import escape, quoteattr

SCHEMAS = "http://schemas.openxmlformats.org/"
MAIN = f'xmlns="{SCHEMAS}spreadsheetml/2006/main"'
RELATION = SCHEMAS + "officeDocument/2006/relationships"
TYPE = "application/vnd.openxmlformats-"
codes = ["General"]


def cell(text):
    value, _, code = text.partition(" as ")
    if not code:
        return f'<c t="inlineStr"><is><t>{escape(text)}</t></is></c>' if text else "<c/>"
    codes.append(code)
    return f'<c s="{len(codes) - 1}"><v>{value}</v></c>'


def relations(**targets):
    items = "".join(f'<Relationship Id="{kind}" Type="{RELATION}/{kind}" Target="{target}"/>'
                    for kind, target in targets.items())
    return f'<Relationships xmlns="{SCHEMAS}package/2006/relationships">{items}</Relationships>'


rows = "".join("<row>" + "".join(map(cell, line.split("|"))) + "</row>"
               for line in sys.stdin.read().splitlines())
formats = "".join(f'<numFmt numFmtId="{164 + i}" formatCode={quoteattr(code)}/>'
                  for i, code in enumerate(codes))
styles = "".join(f'<xf numFmtId="{164 + i}" applyNumberFormat="1"/>' for i in range(len(codes)))
parts = {
    "[Content_Types].xml":
        f'<Types xmlns="{SCHEMAS}package/2006/content-types">'
        f'<Default Extension="rels" ContentType="{TYPE}package.relationships+xml"/>'
        f'<Override PartName="/xl/workbook.xml" '
        f'ContentType="{TYPE}officedocument.spreadsheetml.sheet.main+xml"/></Types>',
    "_rels/.rels": relations(officeDocument="xl/workbook.xml"),
    "xl/_rels/workbook.xml.rels": relations(worksheet="sheet.xml", styles="styles.xml"),
    "xl/workbook.xml": f'<workbook {MAIN} xmlns:r="{RELATION}"><sheets>'
                       '<sheet name="Offers" sheetId="1" r:id="worksheet"/></sheets></workbook>',
    "xl/styles.xml": f"<styleSheet {MAIN}><numFmts>{formats}</numFmts>"
                     f"<cellXfs>{styles}</cellXfs></styleSheet>",
    "xl/sheet.xml": f"<worksheet {MAIN}><sheetData>{rows}</sheetData></worksheet>",
}
with zipfile.ZipFile(sys.argv[1], "w") as package:
    for name, text in parts.items():
        package.writestr(name, text)
