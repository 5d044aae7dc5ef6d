"""records.py FOLDER: writes 20 ISO 19139 records and 5 in Dublin Core."""

import pathlib
import sys


def text(name: str, value: str) -> str:
    return f"<gmd:{name}><gco:CharacterString>{value}</gco:CharacterString></gmd:{name}>"


def code(name: str, kind: str, value: str) -> str:
    code_list = f"http://standards.iso.org/iso/19139/resources/gmxCodelists.xml#{kind}"
    return (f'<gmd:{name}><gmd:{kind} codeList="{code_list}" codeListValue="{value}">{value}'
            f"</gmd:{kind}></gmd:{name}>")


def party(role: str) -> str:
    return (f"<gmd:CI_ResponsibleParty>{text('organisationName', 'Amt für Gewässer')}"
            f"{code('role', 'CI_RoleCode', role)}</gmd:CI_ResponsibleParty>")


def iso(number: int) -> str:
    sides = {"westBoundLongitude": 6.5, "eastBoundLongitude": 7.5,
             "southBoundLatitude": 50.25, "northBoundLatitude": 51.25}
    box = "".join(f"<gmd:{side}><gco:Decimal>{degrees}</gco:Decimal></gmd:{side}>"
                  for side, degrees in sides.items())
    return f"""<gmd:MD_Metadata xmlns:gmd="http://www.isotc211.org/2005/gmd"
  xmlns:gco="http://www.isotc211.org/2005/gco" xmlns:gml="http://www.opengis.net/gml">
{text("fileIdentifier", f"00000000-0000-4000-8000-{number:012}")}
{code("hierarchyLevel", "MD_ScopeCode", "dataset")}
<gmd:contact>{party("pointOfContact")}</gmd:contact>
<gmd:dateStamp><gco:Date>2024-05-01</gco:Date></gmd:dateStamp>
<gmd:identificationInfo><gmd:MD_DataIdentification>
  <gmd:citation><gmd:CI_Citation>{text("title", f"Flüsse &amp; Seen {number}")}
  </gmd:CI_Citation></gmd:citation>
  {text("abstract", f"Water levels of district {number}")}
  <gmd:pointOfContact>{party("publisher")}</gmd:pointOfContact>
  <gmd:descriptiveKeywords><gmd:MD_Keywords>{text("keyword", "hydrology")}
  </gmd:MD_Keywords></gmd:descriptiveKeywords>
  <gmd:resourceConstraints><gmd:MD_LegalConstraints>
    {code("useConstraints", "MD_RestrictionCode", "otherRestrictions")}
    {text("otherConstraints", "https://creativecommons.org/licenses/by/4.0/")}
  </gmd:MD_LegalConstraints></gmd:resourceConstraints>
  <gmd:extent><gmd:EX_Extent>
    <gmd:geographicElement><gmd:EX_GeographicBoundingBox>{box}
    </gmd:EX_GeographicBoundingBox></gmd:geographicElement>
    <gmd:temporalElement><gmd:EX_TemporalExtent><gmd:extent><gml:TimePeriod gml:id="period">
      <gml:beginPosition>2020-01-01</gml:beginPosition>
      <gml:endPosition>2023-12-31</gml:endPosition>
    </gml:TimePeriod></gmd:extent></gmd:EX_TemporalExtent></gmd:temporalElement>
  </gmd:EX_Extent></gmd:extent>
</gmd:MD_DataIdentification></gmd:identificationInfo>
<gmd:distributionInfo><gmd:MD_Distribution><gmd:transferOptions><gmd:MD_DigitalTransferOptions>
  <gmd:onLine><gmd:CI_OnlineResource>
    <gmd:linkage><gmd:URL>https://geo.example/files/{number}.csv</gmd:URL></gmd:linkage>
    {text("protocol", "WWW:DOWNLOAD-1.0-http--download")}
    {code("function", "CI_OnLineFunctionCode", "download")}
  </gmd:CI_OnlineResource></gmd:onLine>
</gmd:MD_DigitalTransferOptions></gmd:transferOptions></gmd:MD_Distribution></gmd:distributionInfo>
</gmd:MD_Metadata>
"""


def dublin_core(number: int) -> str:
    return f"""<csw:Record xmlns:csw="http://www.opengis.net/cat/csw/2.0.2"
  xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:dct="http://purl.org/dc/terms/"
  xmlns:ows="http://www.opengis.net/ows">
<dc:identifier>urn:uuid:00000000-0000-4000-8000-{number:012}</dc:identifier>
<dc:type>dataset</dc:type>
<dc:title>Forêts {number}</dc:title>
<dct:abstract>Trees of district {number}</dct:abstract>
<dc:subject>forestry</dc:subject>
<dc:publisher>Office des forêts</dc:publisher>
<dc:rights>https://creativecommons.org/publicdomain/zero/1.0/</dc:rights>
<dct:modified>2024-05-01</dct:modified>
<dct:references scheme="WWW:DOWNLOAD-1.0-http--download"
  >https://geo.example/files/{number}.zip</dct:references>
<ows:BoundingBox crs="urn:x-ogc:def:crs:EPSG:6.11:4326">
  <ows:LowerCorner>47.5 2.5</ows:LowerCorner><ows:UpperCorner>48.5 3.5</ows:UpperCorner>
</ows:BoundingBox>
</csw:Record>
"""


def main() -> None:
    folder = pathlib.Path(sys.argv[1])
    folder.mkdir(exist_ok=True)
    for number in range(1, 26):
        record = iso(number) if number <= 20 else dublin_core(number)
        (folder / f"{number}.xml").write_text(record, encoding="utf-8")


main()
