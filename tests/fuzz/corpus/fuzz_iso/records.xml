<GetRecordsResponse xmlns="http://www.opengis.net/cat/csw/2.0.2"><SearchStatus timestamp="2026-01-01T00:00:00Z"/>
<SearchResults numberOfRecordsMatched="3" nextRecord="0">
<MD_Metadata><fileIdentifier><S>a b</S></fileIdentifier><language><C codeListValue="ger"/></language>
<locale><L id="E"><languageCode><C codeListValue="eng"/></languageCode></L></locale>
<identificationInfo><SV_ServiceIdentification><citation><C><title><S>T</S><PT_FreeText><textGroup><L locale="#E">U</L></textGroup></PT_FreeText></title>
<date><D><date><D>2020</D></date><dateType><C codeListValue="revision"/></dateType></D></date>
<identifier><I><code><S>1</S></code><codeSpace><S>http://x.example</S></codeSpace></I></identifier></C></citation>
<pointOfContact><P><organisationName><S>O</S></organisationName><electronicMailAddress><S>a@x.example; b@x.example</S></electronicMailAddress><role><C codeListValue="owner"/></role></P></pointOfContact>
<descriptiveKeywords><K><keyword><S>Soil</S></keyword><thesaurusName><C><title><S>INSPIRE</S></title></C></thesaurusName></K></descriptiveKeywords>
<resourceConstraints><L><useConstraints/><otherConstraints><Anchor href="http://x.example/l">see http://x.example/l.</Anchor></otherConstraints></L></resourceConstraints>
<extent><E><geographicElement><B><westBoundLongitude><D>1,5</D></westBoundLongitude></B></geographicElement></E></extent>
<operatesOn href="http://x.example/csw?Id=%41"/></SV_ServiceIdentification></identificationInfo>
<distributionInfo><D><onLine><R><linkage><URL>http://x.example/a.zip?service=WMS&amp;request=GetCapabilities</URL></linkage></R></onLine></D></distributionInfo></MD_Metadata>
<Record><identifier>urn:x:1</identifier><rights>CC BY 4.0</rights><URI protocol="OGC:WMS">www.x.example</URI>
<BoundingBox crs="4326"><LowerCorner>1 2</LowerCorner><UpperCorner>3 4</UpperCorner></BoundingBox></Record>
<FC_FeatureCatalogue uuid="x"/></SearchResults></GetRecordsResponse>
