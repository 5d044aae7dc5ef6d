# Geography: maps, addresses, cadastre, elevation, satellites, regions, places, coordinates.

geodata:
  bg: геопространствени данни, пространствени данни, геоданни, ГИС данни
  cs: geodata, prostorová data, geoprostorová data, GIS data, mapová data, geodat
  da: geodata, geografiske data, GIS-data, geodatasæt, geografisk information
  de: Geodaten, Geoinformationen, raumbezogene Daten, Geodatensatz, Geo-Daten
  el: γεωχωρικά δεδομένα, γεωγραφικά δεδομένα, γεωδεδομένα, γεωχωρικός
  en: geodata, geospatial data, spatial data, geographic information, GIS data, spatial datasets, geographical data
  es: datos geográficos, datos geoespaciales, información geográfica, datos espaciales, datos cartográficos, geodatos, datos SIG
  et: ruumiandmed, geoandmed, georuumilised andmed, ruumiandmestik, geoinfo
  fi: paikkatieto, paikkatiedot, paikkatietoaineisto, GIS-data, geodata, sijaintidata
  fr: données géographiques, géodonnées, information géographique, données géospatiales, données SIG, données spatiales, géodata
  ga: sonraí geospásúla, sonraí spásúla, faisnéis gheografach, sonraí geografacha, GIS sonraí
  hr: geopodaci, prostorni podaci, geoprostorni podaci, GIS podaci
  hu: térinformatikai adatok, téradatok, geoadatok, térbeli adatok, GIS-adatok, térképi adatok, geoadat
  it: dati geografici, dati geospaziali, dati territoriali, dati cartografici, dati GIS, geodati
  lt: erdviniai duomenys, geoduomenys, geografiniai duomenys, erdviniai duomenų rinkiniai, geoerdviniai duomenys, GIS duomenys
  lv: ģeotelpiskie dati, ģeodati, telpiskie dati, ģeotelpisks, ĢIS dati
  mt: data ġeospazjali, data ġeografika, data spazjali, informazzjoni ġeografika
  nl: geodata, geo-informatie, ruimtelijke gegevens, GIS-data, geografische data, geo-data
  pl: dane przestrzenne, geodane, dane geoprzestrzenne, informacja przestrzenna, mapy cyfrowe
  pt: dados geográficos, dados geoespaciais, informação geográfica, dados espaciais, dados SIG, dados cartográficos, geodados
  ro: date geospațiale, date geografice, date spațiale, date cartografice, date GIS
  sk: priestorové údaje, geopriestorové údaje, geodáta, GIS dáta, mapové dáta
  sl: prostorski podatki, geopodatki, geoprostorski podatki, podatki GIS
  sv: geodata, geografiska data, geografisk information, GIS-data, geografiska dataset
  see: map, geographic information system, geoportal

geography:
  bg: география, географски
  cs: geografie, zeměpis, geografický
  da: geografi, geografisk
  de: Geografie, Geographie, Erdkunde, geografisch
  el: γεωγραφία, γεωγραφικός
  en: geography, geographic, geospatial
  es: geografía, geográfico
  et: geograafia, geograafiline, geograafilise
  fi: maantiede, maantieteellinen, maantieteen, maantieteellisen
  fr: géographie, géographique
  ga: tíreolaíocht, geografach, tíreolaíoch, tíreolaíochta
  hr: geografija, zemljopis, geografski
  hu: földrajz, földrajzi
  it: geografia, geografico
  lt: geografija, geografinis
  lv: ģeogrāfija, ģeogrāfisks
  mt: ġeografija, ġeografiku
  nl: geografie, aardrijkskunde, geografisch
  pl: geografia, geograficzny
  pt: geografia, geográfico
  ro: geografie, geografic
  sk: geografia, zemepis, geografický, geografií
  sl: geografija, zemljepis, geografski
  sv: geografi, geografisk
  see: geodata, map
  see el: γεωγραφικός χώρος
  see lt: geografas

map:
  general: true
  bg: ?карта, ?карти
  cs: mapa, mapy, mapový, mapka, mapek
  da: ?kort, landkort, kortmateriale
  de: Karte, Landkarte, Karten, Karten und Pläne
  el: χάρτης, χάρτες
  en: map, maps
  es: mapa, mapas, mapas digitales
  et: kaart, kaardid, maakaart
  fi: kartta, kartat, karttoja
  fr: carte géographique, cartes, carte, ?plan
  ga: léarscáil, léarscáileanna, mapa, mapaí, léarscáile
  hr: ?karta, zemljovid
  hu: térkép, térképek
  it: mappa, carta geografica, cartina, piantina
  lt: žemėlapis, žemėlapiai
  lv: ?karte, ?kartes, ?karšu
  mt: mappa, mapep, map
  nl: kaart, landkaart, plattegrond, kaartmateriaal
  pl: mapa, mapy, mapka, mapek
  pt: mapa, mapas, mapas digitais
  ro: hartă, hărți
  sk: mapa, mapy, mapový
  sl: zemljevid, ?karta
  sv: karta, kartor, kartbild, kartan
  see: geodata, interactive map, cartography, city map, topographic map, Google Maps
  see hu: atlasztérkép
  see lv: kartes Latvija, Latvijas karte

cartography:
  bg: картография, картографски
  cs: kartografie
  da: kartografi, kortlægning
  de: Kartografie, Kartographie
  el: χαρτογραφία, χαρτογράφηση, χαρτογραφικός
  en: cartography, mapping
  es: cartografía, cartográfico
  et: kartograafia, kaardistamine, kaardistama
  fi: kartografia, kartoitus, kartoituksen
  fr: cartographie
  ga: cartagrafaíocht
  hr: kartografija, kartografski
  hu: térképészet, térképészeti
  it: cartografia
  lt: kartografija, kartografavimas
  lv: kartogrāfija, kartēšana
  mt: kartografija
  nl: cartografie
  pl: kartografia, kartograficzny
  pt: cartografia
  ro: cartografie
  sk: kartografia, kartografií
  sl: kartografija, kartografski
  sv: kartografi
  see: map, geodata, city map, Google Maps

interactive map:
  bg: интерактивна карта, онлайн карта, карта онлайн
  cs: interaktivní mapa, online mapa, mapový portál, mapy online
  da: interaktivt kort, onlinekort, webkort, digitalt kort, kortviser, kort på nettet
  de: interaktive Karte, Onlinekarte, Webkarte, Kartenviewer, Webmap, Online-Karten, digitale Karte
  el: διαδραστικός χάρτης, διαδικτυακός χάρτης, online χάρτης, ψηφιακός χάρτης
  en: interactive map, web map, online map, map viewer
  es: mapa interactivo, visor cartográfico, visor de mapas
  et: interaktiivne kaart, kaardirakendus, veebikaart, online kaart, kaardirakendused, veebikaardi
  fi: interaktiivinen kartta, karttapalvelu, verkkokartta, digitaalinen kartta, nettikartta
  fr: carte interactive, carte en ligne, visualiseur cartographique
  ga: léarscáil idirghníomhach, léarscáil ar líne, léarscáileanna ar líne
  hr: interaktivna karta, internetska karta, preglednik karata, karta online
  hu: interaktív térkép, online térkép, webtérkép, digitális térkép, térképnézegető
  it: mappa interattiva, mappa online, visualizzatore cartografico
  lt: interaktyvus žemėlapis, internetinis žemėlapis, žemėlapių naršyklė, žemėlapis internete
  lv: interaktīvā karte, tiešsaistes karte, karšu pārlūks, karte internetā, tiešsaistes karšu
  mt: mappa interattiva, mappa online, mapep onlajn
  nl: interactieve kaart, online kaart, kaartviewer, digitale kaart, webkaart
  pl: mapa interaktywna, mapa internetowa, przeglądarka map, mapy online
  pt: mapa interativo, visualizador de mapas, webmap
  ro: hartă interactivă, hartă online
  sk: interaktívna mapa, online mapa, mapový prehliadač, mapy online
  sl: interaktivni zemljevid, spletni zemljevid, pregledovalnik kart, spletna karta
  sv: interaktiv karta, webbkarta, karttjänst, karttittare, digital karta, kartor på nätet, kartvisare
  see: map, map service, geoportal, Google Maps
  see cs: Mapy.cz
  see lv: Balticmaps

Google Maps:
  bg: Google Maps
  cs: Google Maps
  da: Google Maps
  de: Google Maps
  el: Google Maps
  en: Google Maps
  es: Google Maps
  et: Google Maps
  fi: Google Maps
  fr: Google Maps
  ga: Google Maps
  hr: Google Maps
  hu: Google Maps, Google Térkép
  it: Google Maps
  lt: Google Maps, Google žemėlapiai
  lv: Google Maps
  mt: Google Maps
  nl: Google Maps
  pl: Google Maps
  pt: Google Maps
  ro: Google Maps
  sk: Google Maps
  sl: Google Maps
  sv: Google Maps
  see: interactive map, map, cartography, city map
  broader: interactive map

topographic map:
  bg: топографска карта
  cs: topografická mapa, základní mapa
  da: topografisk kort
  de: topografische Karte, Landeskarte, topographische Karte
  el: τοπογραφικός χάρτης
  en: topographic map, ordnance survey map
  es: mapa topográfico, mapa IGN
  et: topograafiline kaart, põhikaart, põhikaardi
  fi: topografinen kartta, maastokartta, peruskartta
  fr: carte topographique, carte IGN, IGN TOP25
  ga: léarscáil thopagrafach
  hr: topografska karta
  hu: topográfiai térkép
  it: carta topografica, carta tecnica regionale, CTR, mappa topografica, carta tecnica
  lt: topografinis žemėlapis
  lv: topogrāfiskā karte
  mt: mappa topografika
  nl: topografische kaart, topokaart
  pl: mapa topograficzna
  pt: carta topográfica, carta militar, mapa topográfico
  ro: hartă topografică, plan topografic
  sk: topografická mapa, základná mapa
  sl: topografska karta, državna topografska karta
  sv: topografisk karta, terrängkarta
  see: map, elevation, topography, hiking map, contour lines
  see da: Danmarkskort
  see el: τοπογραφικό διάγραμμα
  see fr: Géoportail IGN
  see hu: domborzati térkép
  see sv: orienteringskarta

topography:
  bg: топография
  cs: topografie
  da: topografi
  de: Topografie, Topographie
  el: τοπογραφία
  en: topography
  es: topografía
  et: topograafia
  fi: topografia
  fr: topographie
  ga: topagrafaíocht, topagrafaíochta
  hr: topografija
  hu: topográfia
  it: topografia
  lt: topografija
  lv: topogrāfija
  mt: topografija
  nl: topografie
  pl: topografia
  pt: topografia
  ro: topografie
  sk: topografia, topografií
  sl: topografija
  sv: topografi
  see: topographic map, terrain, elevation, hiking map, landform

hiking map:
  bg: туристическа карта
  cs: turistická mapa
  da: vandrekort
  de: Wanderkarten
  el: πεζοπορικός χάρτης
  en: hiking map
  es: mapa de senderismo
  et: matkakaart
  fi: retkeilykartta, ulkoilukartta
  fr: carte de randonnée
  ga: léarscáil siúlóide
  hr: planinarska karta
  hu: turistatérkép, túratérkép
  it: carta escursionistica
  lt: žygių žemėlapis
  lv: pārgājienu karte
  mt: mappa tal-mixi
  nl: wandelkaart
  pl: mapa turystyczna
  pt: mapa de trilhos
  ro: hartă de drumeții
  sk: turistická mapa
  sl: planinska karta
  sv: vandringskarta, fjällkarta
  see: topographic map, hiking, topography

base map:
  bg: базова карта, подложка
  cs: podkladová mapa, referenční mapa
  da: baggrundskort, grundkort
  de: Basiskarte, Hintergrundkarte, Grundkarte
  el: υπόβαθρο χάρτη, χάρτης υποβάθρου
  en: base map, background map, reference map
  es: mapa base, cartografía base
  et: aluskaart, taustakaart, aluskaardi, taustakaardi
  fi: taustakartta, pohjakartta
  fr: fond de carte, plan de fond, référentiel cartographique
  ga: bunléarscáil, bunléarscáile, bunléarscáileanna
  hr: podloga karte, temeljna karta
  hu: alaptérkép, háttértérkép
  it: mappa di base, cartografia di base, sfondo cartografico, DBT, database topografico
  lt: pagrindo žemėlapis, pagrindinis žemėlapis
  lv: pamatkarte, fona karte, pamatkaršu
  mt: mappa bażi
  nl: basiskaart, achtergrondkaart, ondergrondkaart, BGT, GRB, grootschalige topografie
  pl: mapa podkładowa, mapa bazowa, podkład mapowy
  pt: mapa base, cartografia de base
  ro: hartă de bază, hartă de fundal
  sk: podkladová mapa, referenčná mapa
  sl: podlaga zemljevida, osnovna karta
  sv: bakgrundskarta, grundkarta, baskarta
  see: map, map service, tile service

thematic map:
  bg: тематична карта
  cs: tematická mapa
  da: temakort
  de: thematische Karte, Themenkarte
  el: θεματικός χάρτης
  en: thematic map
  es: mapa temático
  et: teemakaart, teemakaardi
  fi: teemakartta
  fr: carte thématique
  ga: léarscáil théamach
  hr: tematska karta
  hu: tematikus térkép
  it: carta tematica, mappa tematica
  lt: teminis žemėlapis
  lv: tematiskā karte
  mt: mappa tematika
  nl: thematische kaart, themakaart
  pl: mapa tematyczna
  pt: mapa temático, carta temática
  ro: hartă tematică
  sk: tematická mapa
  sl: tematska karta
  sv: temakarta, tematisk karta
  see: map, visualisation, atlas

atlas:
  bg: атлас
  cs: atlas
  da: atlas
  de: Atlas
  el: άτλας
  en: atlas
  es: atlas
  et: atlas
  fi: kartasto, atlas, atlaksen
  fr: atlas
  ga: atlas, atlais
  hr: atlas
  hu: atlasz
  it: atlante
  lt: atlasas
  lv: atlants
  mt: atlas
  nl: atlas
  pl: atlas
  pt: atlas
  ro: atlas
  sk: atlas
  sl: atlas
  sv: atlas
  see: thematic map, map

historical map:
  bg: историческа карта, стари карти
  cs: historická mapa, staré mapy
  da: historisk kort, historiske kort, gamle kort, gammelt kort
  de: historische Karte, alte Karten, Altkarten
  el: ιστορικός χάρτης, παλαιοί χάρτες, παλιοί χάρτες
  en: historical map, old maps, antique map
  es: mapa histórico, cartografía histórica, mapas antiguos, planos antiguos
  et: ajalooline kaart, vanad kaardid, vanad kaardid Eestist, ajaloolised kaardid
  fi: historiallinen kartta, vanhat kartat
  fr: carte ancienne, cartes anciennes, carte historique
  ga: léarscáil stairiúil, seanléarscáileanna, seanléarscáil, seanléarscáile
  hr: povijesna karta, stare karte
  hu: történelmi térkép, régi térképek
  it: mappa storica, cartografia storica, carte storiche
  lt: istorinis žemėlapis, senieji žemėlapiai
  lv: vēsturiskā karte, senās kartes
  mt: mappa storika, mapep antiki
  nl: historische kaart, oude kaarten
  pl: mapa historyczna, stare mapy, mapa archiwalna, dawne mapy
  pt: mapa histórico, cartografia histórica, mapas antigos
  ro: hartă istorică, hărți vechi
  sk: historická mapa, staré mapy
  sl: zgodovinska karta, stari zemljevidi
  sv: historisk karta, historiska kartor, gamla kartor, gammal karta
  see: map, history

geographic information system:
  bg: географска информационна система, ГИС, GIS
  cs: geografický informační systém, GIS
  da: geografisk informationssystem, GIS, GIS-program
  de: Geoinformationssystem, GIS, GIS-Software
  el: γεωγραφικό σύστημα πληροφοριών, GIS, ΓΣΠ
  en: geographic information system, GIS, GIS software
  es: sistema de información geográfica, SIG, GIS
  et: geoinfosüsteem, GIS
  fi: paikkatietojärjestelmä, GIS, paikkatieto-ohjelmisto
  fr: système d'information géographique, SIG, logiciel SIG
  ga: córas faisnéise geografaí, GIS
  hr: geografski informacijski sustav, GIS
  hu: térinformatika, geoinformációs rendszer, GIS, térinformatikai rendszer, térinformatikai
  it: sistema informativo geografico, sistema informativo territoriale, GIS, SIT, software GIS
  lt: geografinė informacinė sistema, GIS
  lv: ģeogrāfiskā informācijas sistēma, ĢIS
  mt: sistema ta' informazzjoni ġeografika, GIS
  nl: geografisch informatiesysteem, GIS, GIS-software
  pl: system informacji geograficznej, GIS, oprogramowanie GIS
  pt: sistema de informação geográfica, SIG, GIS
  ro: sistem informatic geografic, GIS, SIG
  sk: geografický informačný systém, GIS
  sl: geografski informacijski sistem, GIS
  sv: geografiskt informationssystem, GIS, GIS-program
  see: geodata, spatial analysis, QGIS, ArcGIS, map, geoinformatics

QGIS:
  bg: QGIS
  cs: QGIS
  da: QGIS
  de: QGIS
  el: QGIS
  en: QGIS
  es: QGIS
  et: QGIS
  fi: QGIS
  fr: QGIS
  ga: QGIS
  hr: QGIS
  hu: QGIS
  it: QGIS
  lt: QGIS
  lv: QGIS
  mt: QGIS
  nl: QGIS
  pl: QGIS
  pt: QGIS
  ro: QGIS
  sk: QGIS
  sl: QGIS
  sv: QGIS
  see: geographic information system, ArcGIS, geoinformatics
  broader: geographic information system

ArcGIS:
  bg: ArcGIS
  cs: ArcGIS
  da: ArcGIS
  de: ArcGIS
  el: ArcGIS
  en: ArcGIS
  es: ArcGIS
  et: ArcGIS
  fi: ArcGIS
  fr: ArcGIS
  ga: ArcGIS
  hr: ArcGIS
  hu: ArcGIS
  it: ArcGIS
  lt: ArcGIS
  lv: ArcGIS
  mt: ArcGIS
  nl: ArcGIS
  pl: ArcGIS
  pt: ArcGIS
  ro: ArcGIS
  sk: ArcGIS
  sl: ArcGIS
  sv: ArcGIS
  see: geographic information system, QGIS, geoinformatics
  broader: geographic information system

geoinformatics:
  bg: геоинформатика
  cs: geoinformatika
  da: geoinformatik
  de: Geoinformatik
  el: γεωπληροφορική
  en: geoinformatics, geomatics
  es: geomática
  et: geoinformaatika
  fi: geoinformatiikka
  fr: géomatique
  ga: geo-fhaisnéisíocht
  hr: geoinformatika
  hu: geoinformatika
  it: geomatica
  lt: geoinformatika
  lv: ģeoinformātika
  mt: ġeoinformatika
  nl: geo-informatica
  pl: geoinformatyka
  pt: geomática
  ro: geoinformatică
  sk: geoinformatika
  sl: geoinformatika
  sv: geoinformatik
  see: geographic information system, geodata, QGIS, ArcGIS

geoportal:
  bg: геопортал
  cs: geoportál
  da: geoportal
  de: Geoportal
  el: γεωπύλη
  en: geoportal
  es: geoportal, visor SIG
  et: geoportaal, geoportaali
  fi: paikkatietoikkuna, geoportaali
  fr: géoportail, portail cartographique, portail SIG
  ga: geothairseach
  hr: geoportal
  hu: geoportál
  it: geoportale, portale cartografico
  lt: geoportalas
  lv: ģeoportāls
  mt: ġeoportal
  nl: geoportaal
  pl: geoportal
  pt: geoportal, portal de mapas, geoportais
  ro: geoportal, portal de hărți
  sk: geoportál
  sl: geoportal
  sv: geodataportal
  see: geodata, interactive map, spatial data infrastructure, data portal, INSPIRE
  see el: geodata.gov.gr
  see ro: geoportalul ANCPI

spatial data infrastructure:
  bg: инфраструктура за пространствена информация
  cs: infrastruktura prostorových dat
  da: infrastruktur for geografisk information
  de: Geodateninfrastruktur, GDI
  el: υποδομή γεωχωρικών πληροφοριών
  en: spatial data infrastructure, SDI
  es: infraestructura de datos espaciales
  et: ruumiandmete taristu
  fi: paikkatietoinfrastruktuuri
  fr: infrastructure de données géographiques
  ga: bonneagar sonraí spásúla
  hr: infrastruktura prostornih podataka
  hu: téradat-infrastruktúra, téradat-infrastruktúrai
  it: infrastruttura dati territoriali
  lt: erdvinės informacijos infrastruktūra
  lv: telpiskās informācijas infrastruktūra
  mt: infrastruttura ta' data spazjali
  nl: geodata-infrastructuur
  pl: infrastruktura informacji przestrzennej
  pt: infraestrutura de dados espaciais, SNIG
  ro: infrastructură de date spațiale
  sk: infraštruktúra priestorových informácií
  sl: infrastruktura za prostorske informacije
  sv: infrastruktur för rumslig information
  see: geoportal, INSPIRE, geodata

INSPIRE:
  bg: INSPIRE
  cs: INSPIRE
  da: INSPIRE
  de: INSPIRE
  el: INSPIRE
  en: INSPIRE
  es: INSPIRE
  et: INSPIRE
  fi: INSPIRE
  fr: INSPIRE, directive INSPIRE
  ga: INSPIRE
  hr: INSPIRE
  hu: INSPIRE
  it: INSPIRE
  lt: INSPIRE
  lv: INSPIRE
  mt: INSPIRE
  nl: INSPIRE
  pl: INSPIRE
  pt: INSPIRE
  ro: INSPIRE
  sk: INSPIRE
  sl: INSPIRE
  sv: INSPIRE
  see: geoportal, spatial data infrastructure, geodata
  broader: spatial data infrastructure

map service:
  bg: картографска услуга, WMS
  cs: mapová služba, WMS, mapových služeb
  da: korttjeneste, WMS
  de: Kartendienst, Darstellungsdienst, WMS, Geodienst
  el: υπηρεσία χαρτών, υπηρεσία απεικόνισης, WMS
  en: map service, web map service, ?WMS
  es: servicio de mapas, servicio de visualización, WMS
  et: kaarditeenus, vaatamisteenus, WMS, kaarditeenused, vaatamisteenused
  fi: karttarajapinta, katselupalvelu, WMS
  fr: service de cartes, service de visualisation, flux WMS, WMS
  ga: seirbhís léarscáile, WMS
  hr: usluga pregleda karata, kartografski servis, WMS
  hu: térképszolgáltatás, megjelenítő szolgáltatás, WMS
  it: servizio di mappe, servizio di visualizzazione, WMS, servizi WMS
  lt: žemėlapių paslauga, peržiūros paslauga, WMS
  lv: karšu pakalpojums, skatīšanās pakalpojums, WMS
  mt: servizz tal-mapep, WMS
  nl: kaartdienst, kaartservice, viewservice, WMS
  pl: usługa mapowa, usługa przeglądania, WMS
  pt: serviço de mapas, serviço de visualização, WMS
  ro: serviciu de hărți, serviciu de vizualizare, WMS
  sk: mapová služba, zobrazovacia služba, WMS, mapových služieb
  sl: kartografska storitev, storitev pregledovanja, WMS, kartografske storitve
  sv: visningstjänst, kartvisningstjänst, WMS
  see: interactive map, feature service, base map, tile service
  see et: kaardikiht

tile service:
  bg: WMTS
  cs: WMTS
  da: WMTS
  de: WMTS, Kartenkacheln
  el: WMTS
  en: WMTS, map tiles
  es: WMTS
  et: WMTS
  fi: WMTS
  fr: WMTS, tuiles cartographiques
  ga: WMTS
  hr: WMTS
  hu: WMTS
  it: WMTS
  lt: WMTS
  lv: WMTS
  mt: WMTS
  nl: WMTS
  pl: WMTS
  pt: WMTS
  ro: WMTS
  sk: WMTS
  sl: WMTS
  sv: WMTS
  see: map service, base map
  broader: map service

feature service:
  bg: услуга за изтегляне на пространствени данни, WFS
  cs: stahovací služba prostorových dat, WFS
  da: geodatatjeneste, WFS, objekttjeneste
  de: Downloaddienst für Geodaten, WFS, Featuredienst
  el: υπηρεσία τηλεφόρτωσης γεωχωρικών δεδομένων, WFS
  en: feature service, web feature service, WFS
  es: servicio de descarga de datos espaciales, WFS
  et: ruumiandmete allalaadimisteenus, WFS, ruumiandmete allalaadimisteenused
  fi: paikkatiedon latauspalvelu, WFS
  fr: service de téléchargement géographique, flux WFS, WFS
  ga: seirbhís gnéithe, WFS
  hr: usluga preuzimanja prostornih podataka, WFS
  hu: letöltő szolgáltatás téradatokhoz, WFS
  it: servizio di scaricamento dati territoriali, WFS
  lt: erdvinių duomenų atsisiuntimo paslauga, WFS
  lv: telpisko datu lejupielādes pakalpojums, WFS
  mt: servizz tat-tniżżil ta' data spazjali, WFS
  nl: downloadservice geodata, WFS
  pl: usługa pobierania danych przestrzennych, WFS
  pt: serviço de descarregamento de dados geográficos, WFS
  ro: serviciu de descărcare date spațiale, WFS
  sk: sťahovacia služba priestorových údajov, WFS
  sl: storitev prenosa prostorskih podatkov, WFS
  sv: nedladdningstjänst för geodata, WFS
  see: map service, geodata, application programming interface, vector data

vector data:
  bg: векторни данни
  cs: vektorová data
  da: vektordata
  de: Vektordaten
  el: διανυσματικά δεδομένα
  en: vector data
  es: datos vectoriales
  et: vektorandmed
  fi: vektoriaineisto
  fr: données vectorielles
  ga: sonraí veicteora
  hr: vektorski podaci
  hu: vektoros adatok
  it: dati vettoriali
  lt: vektoriniai duomenys
  lv: vektordati
  mt: data vettorjali
  nl: vectordata
  pl: dane wektorowe
  pt: dados vetoriais
  ro: date vectoriale
  sk: vektorové údaje
  sl: vektorski podatki
  sv: vektordata
  see: feature service, geodata, raster data
  broader: geodata

spatial analysis:
  bg: пространствен анализ, геоанализ
  cs: prostorová analýza, geoprostorová analýza
  da: rumlig analyse, geografisk analyse
  de: räumliche Analyse, Geoanalyse
  el: χωρική ανάλυση, γεωχωρική ανάλυση
  en: spatial analysis, geospatial analysis
  es: análisis espacial, análisis geoespacial
  et: ruumianalüüs, ruumiline analüüs, ruumianalüüsi
  fi: paikkatietoanalyysi, spatiaalinen analyysi
  fr: analyse spatiale, analyse géospatiale
  ga: anailís spásúil, anailís gheospásúil
  hr: prostorna analiza, geoprostorna analiza
  hu: térbeli elemzés, térinformatikai elemzés
  it: analisi spaziale, analisi geospaziale
  lt: erdvinė analizė, geoerdvinė analizė
  lv: telpiskā analīze, ģeotelpiskā analīze
  mt: analiżi spazjali
  nl: ruimtelijke analyse
  pl: analiza przestrzenna
  pt: análise espacial, análise geoespacial
  ro: analiză spațială, analiză geospațială
  sk: priestorová analýza, geopriestorová analýza
  sl: prostorska analiza, geoprostorska analiza
  sv: rumslig analys, geografisk analys, GIS-analys
  see: geographic information system, data analysis, geomarketing
  broader: data analysis

geomarketing:
  bg: геомаркетинг
  cs: geomarketing
  da: geomarketing
  de: Geomarketing, Standortanalyse
  el: γεωμάρκετινγκ
  en: geomarketing, location intelligence
  es: geomarketing, inteligencia de ubicación
  et: geoturundus
  fi: geomarkkinointi
  fr: géomarketing
  ga: geomhargaíocht
  hr: geomarketing
  hu: geomarketing
  it: geomarketing
  lt: geomarketingas
  lv: ģeomārketings
  mt: geomarketing
  nl: geomarketing, locatieanalyse
  pl: geomarketing, analizy lokalizacji
  pt: geomarketing
  ro: geomarketing
  sk: geomarketing
  sl: geomarketing
  sv: geomarketing
  see: spatial analysis, marketing
  broader: marketing

address:
  bg: адрес, адреси, адресен регистър, адресен, адресни
  cs: adresa, adresy, adresní místo, adresní
  da: adresse, adresseregister, ?DAR, adresseliste, adressedata, adresseregistre
  de: Adresse, Anschrift, Adressdaten, Hauskoordinaten, Wohnadresse
  el: διεύθυνση, διευθύνσεις, ταχυδρομική διεύθυνση, οδός και αριθμός
  en: address, addresses, postal address, address register
  es: dirección postal, direcciones, ?domicilio
  et: aadress, aadressid, aadressiandmed
  fi: osoite, osoitteet, osoiterekisteri, kotiosoite, osoitetiedot, katuosoite
  fr: adresse, adresses, base adresse nationale, base adresse
  ga: seoladh, seoltaí, seoladh poist
  hr: adresa, adrese, registar adresa, adresni
  hu: ?cím, ?címek, postai cím, címjegyzék, lakcímek, címadatok
  it: indirizzo, indirizzi, numeri civici, ANNCSU
  lt: adresas, adresai, adresų registras
  lv: adrese, adreses, adrešu reģistrs
  mt: indirizz, indirizzi
  nl: adres, adressen, basisregistratie adressen, woonadres, adresgegevens, adressenbestand
  pl: adres, adresy, punkt adresowy
  pt: endereço, endereços, morada, moradas, direção postal
  ro: adresă, adrese, străzi și numere
  sk: adresa, adresy, register adries, adresný, adries
  sl: ?naslov, ?naslovi, register naslovov, hišni naslov
  sv: adress, adresser, adressregister, hemadress, adresslista, adressdata, gatuadress
  see: postcode, street name, geocoding, house number, street directory, place name
  see cs: RÚIAN
  see da: bopæl
  see et: aadressiotsing kaardil
  see nl: BAG

postcode:
  bg: пощенски код
  cs: poštovní směrovací číslo, PSČ, směrovací číslo, směrovacích čísel
  da: postnummer, postnumre, postnummerliste, postdistrikt
  de: Postleitzahl, PLZ, Postleitzahlengebiet
  el: ταχυδρομικός κώδικας, ΤΚ
  en: postcode, postal code, zip code
  es: código postal, códigos postales, CP, distrito postal
  et: sihtnumber, postiindeks, postikood, sihtnumbrid, postiindeksi, postikoodi
  fi: postinumero, postinumeroalue, postinumerohaku, postinumerohaun
  fr: code postal, codes postaux
  ga: cód poist, eircode, cóid phoist, Eircodes
  hr: poštanski broj
  hu: irányítószám, irányítószámok, irányítószám-kereső
  it: codice di avviamento postale, ?CAP, codice postale
  lt: pašto kodas, pašto indeksas
  lv: pasta indekss
  mt: kodiċi postali, postcode
  nl: postcode, postcodes, postcodegebied, postcodelijst, postnummer, postzone, postzones
  pl: kod pocztowy, kody pocztowe
  pt: código postal, CEP
  ro: cod poștal, coduri poștale
  sk: poštové smerovacie číslo, PSČ
  sl: poštna številka
  sv: postnummer, postnummerområde, postnummerlista, postnummersök
  see: address

street name:
  bg: име на улица, наименование на улица
  cs: název ulice, názvy ulic
  da: vejnavn, gadenavn, vejnavne
  de: Straßenname, Straßennamen
  el: όνομα οδού, ονοματοδοσία οδών, οδωνύμια, ονόματα δρόμων, ονομασίες οδών
  en: street name, road names
  es: nombre de calle
  et: tänavanimi, tänavanimed, tänavate nimed
  fi: kadunnimi, kadunnimet
  fr: nom de rue, noms de rues, odonymie, dénomination des voies
  ga: sráidainm, ainmneacha sráide
  hr: naziv ulice, imena ulica
  hu: utcanév, utcanevek, közterületnév
  it: nome della via, toponomastica stradale, nomi delle vie, nomi delle strade, toponomastica
  lt: gatvės pavadinimas, gatvių pavadinimai
  lv: ielas nosaukums, ielu nosaukumi
  mt: isem it-triq, ismijiet tat-toroq
  nl: straatnaam, straatnamen
  pl: nazwa ulicy, nazwy ulic, nazewnictwo ulic
  pt: nome de rua, toponímia urbana, nomes de ruas
  ro: denumire stradă, nume de străzi, denumiri de străzi, nume de stradă
  sk: názov ulice, názvy ulíc
  sl: ime ulice, imena ulic
  sv: gatunamn
  see: address, street directory, house number, road, street name sign, street renaming
  see sv: gator

place name:
  bg: географско име, географски имена, топоним
  cs: geografické jméno, místní název, toponymum
  da: stednavn, stednavne, bynavne
  de: Ortsname, Ortsnamen, geografische Namen, Gazetteer, Ortsverzeichnis
  el: τοπωνύμιο, τοπωνύμια, γεωγραφικές ονομασίες, ονόματα τόπων
  en: place name, geographical names, gazetteer, toponym, names of places
  es: topónimo, topónimos, nombres geográficos, nomenclátor geográfico, nombres de lugares, nombre de lugar, toponimia
  et: kohanimi, kohanimed, kohanimeregister
  fi: paikannimi, paikannimet, nimistö
  fr: toponyme, toponymie, noms de lieux, nom de lieu
  ga: logainm, logainmneacha, áitainmneacha
  hr: geografsko ime, toponim, geografska imena
  hu: földrajzi név, helységnév, helynév
  it: toponimo, toponimi, nomi geografici, nome di luogo, nomi di località
  lt: vietovardis, vietovardžiai, geografiniai pavadinimai
  lv: vietvārds, vietvārdi, ģeogrāfiskie nosaukumi
  mt: toponimu, ismijiet tal-postijiet
  nl: plaatsnaam, plaatsnamen, geografische namen, toponiem
  pl: nazwa geograficzna, nazwy miejscowości, toponim, toponimu
  pt: topónimo, topónimos, nomes geográficos, nome de lugar, nome de localidade
  ro: toponim, toponime, denumiri geografice, nume de localități, denumiri de localități
  sk: geografický názov, názov obce, toponymum
  sl: zemljepisno ime, zemljepisna imena, toponim
  sv: ortnamn, ortnamnsregister, geografiska namn, ortsnamn
  see: place, address

geocoding:
  bg: геокодиране, търсене на адрес
  cs: geokódování, vyhledávání adres
  da: geokodning, adressesøgning
  de: Geokodierung, Geocoding, Adresssuche
  el: γεωκωδικοποίηση, αναζήτηση διεύθυνσης, geocoding
  en: geocoding, geocoder, address search
  es: geocodificación, geolocalización de direcciones, geocodificar, buscador de direcciones, geolocalizar direcciones
  et: geokodeerimine, aadressiotsing, geokodeerimise
  fi: geokoodaus, osoitehaku, geokoodauksen, osoitehaun
  fr: géocodage, géocodeur, recherche d'adresse, géocoder, géolocaliser une adresse
  ga: geochódú, cuardach seoltaí, geochódaithe
  hr: geokodiranje, pretraživanje adresa
  hu: geokódolás, címkeresés
  it: geocodifica, ricerca indirizzi, geocoding, geolocalizzare indirizzo
  lt: geokodavimas, adresų paieška
  lv: ģeokodēšana, adrešu meklēšana
  mt: ġeokodifikazzjoni, tfittxija ta' indirizzi
  nl: geocodering, geocoderen, adres zoeken
  pl: geokodowanie, wyszukiwanie adresów
  pt: geocodificação, pesquisa de moradas, geocodificar, geolocalizar morada, geocoding
  ro: geocodare, căutare adrese
  sk: geokódovanie, vyhľadávanie adries
  sl: geokodiranje, iskanje naslovov
  sv: geokodning, adressökning
  see: address, coordinates, place, address validation
  see fr: autocomplétion d'adresse
  see it: georeferenziazione

coordinates:
  bg: координати, географски координати, GPS координати
  cs: souřadnice, zeměpisné souřadnice, GPS souřadnice
  da: koordinater, GPS-koordinater
  de: Koordinaten, geografische Koordinaten, GPS-Koordinaten, Breiten- und Längengrad
  el: συντεταγμένες, γεωγραφικές συντεταγμένες
  en: coordinates, GPS coordinates, latitude and longitude
  es: coordenadas, coordenadas GPS, longitud y latitud
  et: koordinaadid, koordinaat
  fi: koordinaatit, GPS-koordinaatit
  fr: coordonnées géographiques, coordonnées GPS
  ga: comhordanáidí
  hr: koordinate, GPS koordinate
  hu: koordináták, GPS-koordináta
  it: coordinate geografiche, coordinate, coordinate GPS
  lt: koordinatės, koordinatė, koordinačių
  lv: koordinātas
  mt: koordinati
  nl: coördinaten, GPS-coördinaten, XY-coördinaten
  pl: współrzędne geograficzne, współrzędne, koordynaty, współrzędne GPS
  pt: coordenadas, coordenadas GPS, coordenadas geográficas
  ro: coordonate, coordonate GPS
  sk: súradnice, zemepisné súradnice, GPS súradnice
  sl: koordinate, GPS koordinate
  sv: koordinater, GPS-koordinater, koordinat, longitud och latitud
  see: coordinate reference system, place, latitude, longitude, satellite navigation, geocoding

latitude:
  bg: географска ширина
  cs: zeměpisná šířka, zeměpisných šířek
  da: breddegrad
  de: Breitengrad
  el: γεωγραφικό πλάτος
  en: latitude
  es: latitud
  et: laiuskraad
  fi: leveysaste
  fr: latitude
  ga: domhanleithead
  hr: geografska širina
  hu: szélességi fok
  it: latitudine
  lt: geografinė platuma
  lv: ģeogrāfiskais platums
  mt: latitudni
  nl: breedtegraad
  pl: szerokość geograficzna
  pt: latitude
  ro: latitudine
  sk: zemepisná šírka, zemepisných šírok
  sl: zemljepisna širina
  sv: latitud
  see: coordinates, longitude

longitude:
  bg: географска дължина
  cs: zeměpisná délka, zeměpisných délek
  da: længdegrad
  de: Längengrad
  el: γεωγραφικό μήκος
  en: longitude
  es: longitud geográfica
  et: pikkuskraad
  fi: pituusaste
  fr: longitude
  ga: domhanfhad
  hr: geografska dužina
  hu: hosszúsági fok
  it: longitudine
  lt: geografinė ilguma
  lv: ģeogrāfiskais garums
  mt: lonġitudni
  nl: lengtegraad
  pl: długość geograficzna
  pt: longitude
  ro: longitudine
  sk: zemepisná dĺžka
  sl: zemljepisna dolžina
  sv: longitud
  see: coordinates, latitude

coordinate reference system:
  bg: координатна система
  cs: souřadnicový systém
  da: koordinatsystem
  de: Koordinatenreferenzsystem, Koordinatensystem
  el: σύστημα αναφοράς συντεταγμένων
  en: coordinate reference system, coordinate system
  es: sistema de referencia de coordenadas
  et: koordinaatsüsteem
  fi: koordinaattijärjestelmä
  fr: système de coordonnées, système géodésique
  ga: córas tagartha comhordanáidí
  hr: koordinatni sustav
  hu: koordináta-rendszer
  it: sistema di riferimento, sistema di coordinate
  lt: koordinačių sistema
  lv: koordinātu sistēma
  mt: sistema ta' referenza ta' koordinati
  nl: coördinatenstelsel
  pl: układ współrzędnych
  pt: sistema de coordenadas, sistema de referência
  ro: sistem de coordonate
  sk: súradnicový systém
  sl: koordinatni sistem
  sv: koordinatsystem, referenssystem, koordinatsystemet
  see: coordinates, map projection, ETRS89, WGS84, surveying, Universal Transverse Mercator, EPSG
  see cs: S-JTSK
  see el: ΕΓΣΑ87
  see et: L-EST97
  see fi: ETRS-TM35FIN
  see fr: Lambert 93
  see hr: HTRS96
  see hu: EOV
  see it: Gauss-Boaga
  see lt: LKS-94
  see lv: LKS-92
  see nl: rijksdriehoekstelsel, RD-coördinaten, Lambert 72
  see pl: PUWG 1992
  see pt: PT-TM06
  see ro: Stereo 70
  see sk: S-JTSK
  see sl: D96
  see sv: SWEREF 99

Universal Transverse Mercator:
  bg: UTM
  cs: Universal Transverse Mercator
  da: UTM
  de: UTM
  el: UTM
  en: UTM, Universal Transverse Mercator
  es: UTM
  et: UTM
  fi: UTM
  fr: UTM
  ga: UTM
  hr: UTM
  hu: UTM
  it: UTM
  lt: UTM
  lv: UTM
  mt: UTM
  nl: UTM
  pl: Universal Transverse Mercator
  pt: UTM
  ro: UTM
  sk: Universal Transverse Mercator
  sl: UTM
  sv: UTM
  see: coordinate reference system, map projection, ETRS89, WGS84
  broader: coordinate reference system

EPSG:
  bg: EPSG
  cs: EPSG
  da: EPSG
  de: EPSG
  el: EPSG
  en: EPSG
  es: EPSG
  et: EPSG
  fi: EPSG
  fr: EPSG
  ga: EPSG
  hr: EPSG
  hu: EPSG
  it: EPSG
  lt: EPSG
  lv: EPSG
  mt: EPSG
  nl: EPSG
  pl: EPSG
  pt: EPSG
  ro: EPSG
  sk: EPSG
  sl: EPSG
  sv: EPSG
  see: coordinate reference system
  broader: coordinate reference system

map projection:
  bg: картна проекция
  cs: kartografické zobrazení
  da: kortprojektion
  de: Kartenprojektion
  el: χαρτογραφική προβολή
  en: map projection
  es: proyección cartográfica
  et: kaardiprojektsioon
  fi: karttaprojektio
  fr: projection cartographique
  ga: teilgean léarscáile
  hr: kartografska projekcija
  hu: térképi vetület
  it: proiezione cartografica
  lt: kartografinė projekcija
  lv: kartogrāfiskā projekcija
  mt: projezzjoni tal-mappa
  nl: kaartprojectie
  pl: odwzorowanie kartograficzne
  pt: projeção cartográfica
  ro: proiecție cartografică
  sk: kartografické zobrazenie
  sl: kartografska projekcija
  sv: kartprojektion
  see: coordinate reference system, ETRS89, Universal Transverse Mercator, WGS84

ETRS89:
  bg: ETRS89
  cs: ETRS89
  da: ETRS89
  de: ETRS89
  el: ETRS89
  en: ETRS89
  es: ETRS89
  et: ETRS89
  fi: ETRS89
  fr: ETRS89
  ga: ETRS89
  hr: ETRS89
  hu: ETRS89
  it: ETRS89
  lt: ETRS89
  lv: ETRS89
  mt: ETRS89
  nl: ETRS89
  pl: ETRS89
  pt: ETRS89
  ro: ETRS89
  sk: ETRS89
  sl: ETRS89
  sv: ETRS89
  see: coordinate reference system, map projection, Universal Transverse Mercator, WGS84
  broader: coordinate reference system

WGS84:
  bg: WGS84
  cs: WGS84
  da: WGS84
  de: WGS84
  el: WGS84
  en: WGS84
  es: WGS84
  et: WGS84
  fi: WGS84
  fr: WGS84
  ga: WGS84
  hr: WGS84
  hu: WGS84
  it: WGS84
  lt: WGS84
  lv: WGS84
  mt: WGS84
  nl: WGS84
  pl: WGS84
  pt: WGS84
  ro: WGS84
  sk: WGS84
  sl: WGS84
  sv: WGS84
  see: coordinate reference system, map projection, ETRS89, Universal Transverse Mercator
  broader: coordinate reference system

cadastre:
  bg: кадастър, кадастрален, КАИС, кадастри, кадастрални
  cs: katastr nemovitostí, katastr, katastrální, nahlížení do katastru
  da: matrikel, matrikler
  de: Liegenschaftskataster, Kataster, ALKIS
  el: κτηματολόγιο, κτηματολογικός, εθνικό κτηματολόγιο
  en: cadastre, cadastral data
  es: catastro, catastral, parcelario
  et: maakataster, kataster, maaregister
  fi: kiinteistörekisteri, kiinteistöjaotus, kiinteistötiedot, kiinteistöjaotuksen
  fr: cadastre, cadastral
  ga: cadastar
  hr: katastar, katastar nekretnina, katastarski
  hu: kataszter
  it: catasto, catastale, catasto terreni, catasto fabbricati
  lt: nekilnojamojo turto kadastras, kadastras
  lv: kadastrs, nekustamā īpašuma kadastrs
  mt: katast
  nl: kadaster, kadastrale gegevens, kadastraal
  pl: kataster, ewidencja gruntów, ewidencja gruntów i budynków, katastralny, EGiB, katastru
  pt: cadastro predial, cadastro, cadastral, cadastro do território
  ro: cadastru, cadastral, cadastru general
  sk: kataster nehnuteľností, kataster, katastrálny, kataster online, katastru
  sl: kataster nepremičnin, kataster, zemljiški kataster, katastrski, kataster online
  sv: fastighetsregister, fastighetsindelning, fastighetsinformation, fastighetsregistret
  see: land parcel, cadastral map, land registry, real estate
  see bg: скица на имот
  see da: ejendomsoplysninger
  see de: Katasteramt, Katasterauszug
  see el: ΚΑΕΚ
  see es: referencia catastral, sede del catastro
  see et: katastritunnus
  see fi: kiinteistötunnus, kiinteistörekisteriote
  see hr: uređena zemlja, izvod iz katastra
  see hu: helyrajziszám-térkép, ingatlantérkép
  see lt: kadastriniai matavimai
  see pt: BUPi
  see ro: număr cadastral, intabulare
  see sk: ZBGIS
  see sl: prostorski portal
  see sv: fastighetsbeteckning

land parcel:
  bg: поземлен имот, парцел, парцели, номер на имот, УПИ
  cs: parcela, pozemek, pozemky, číslo parcely, parcelní
  da: jordstykke, matrikelnummer, ?grund, grundstykke, matrikelnumre
  de: Flurstück, Grundstück, Parzelle, Flurstücksnummer
  el: οικόπεδο, γεωτεμάχιο, γεωτεμάχια
  en: land parcel, parcel of land, ?plot, plot of land, piece of land
  es: parcela, parcela catastral, terreno, finca
  et: katastriüksus, maatükk, krunt, krundid, maatükid, katastriüksused
  fi: tontti, palsta, maa-alue
  fr: parcelle, parcelle cadastrale, terrain
  ga: dáileacht talún, píosa talún
  hr: katastarska čestica, zemljište, parcela, broj čestice
  hu: telek, földrészlet, helyrajzi szám, parcella, telkek, földterület
  it: particella catastale, terreno, lotto di terreno, mappale, particelle, ?lotto, foglio e mappale, particella
  lt: žemės sklypas, sklypas
  lv: zemes vienība, zemesgabals, zemes gabals
  mt: biċċa art, plott, plots
  nl: perceel, kadastraal perceel, kavel, percelen, stuk grond, perceelnummer
  pl: działka, działka ewidencyjna, ?grunt, działki, parcela, działek
  pt: parcela, ?terreno, lote de terreno, artigo matricial, prédio rústico, lote, lotes
  ro: parcelă, teren, lot de teren, terenuri, ?lot, loturi de teren, tarla
  sk: parcela, pozemok, pozemky, číslo parcely, parcelný, parciel
  sl: parcela, zemljišče, zemljiška parcela, številka parcele
  sv: tomt, markområde, markbit
  see: cadastre, land registry, property boundary, cadastral map, building block, building land
  broader: cadastre
  see da: skel
  see ga: suíomh tí, suímh
  see lv: zemes robežas
  see mt: għalqa għall-bejgħ

land registry:
  bg: имотен регистър
  cs: pozemková kniha, list vlastnictví, výpis z katastru
  da: tingbog, tinglysning, tinglyst
  de: Grundbuch, Grundbuchamt, Grundbuchauszug
  el: υποθηκοφυλακείο
  en: land registry, land register, title register
  es: registro de la propiedad, nota simple
  et: kinnistusraamat, kinnistusraamatu
  fi: lainhuuto, lainhuuto- ja kiinnitysrekisteri, lainhuutotodistus, lainhuudon, maarekisteri
  fr: publicité foncière, livre foncier, conservation des hypothèques, registre foncier
  ga: clárlann na talún
  hr: zemljišna knjiga, gruntovnica, ZK izvadak, vlasnički list, izvadak iz gruntovnice
  hu: földhivatal, ingatlan-nyilvántartás, tulajdoni lap
  it: conservatoria, registro immobiliare, visura ipotecaria
  lt: nekilnojamojo turto registras, NTR išrašas
  lv: zemesgrāmata
  mt: reġistru tal-artijiet
  nl: kadastrale eigendomsinformatie, eigendomsregister
  pl: księga wieczysta, księgi wieczyste, numer księgi wieczystej, EKW, ksiąg wieczystych
  pt: registo predial, conservatória do registo predial, certidão predial, registo de imóveis
  ro: carte funciară, extras de carte funciară, extras CF, intabulare teren, OCPI
  sk: list vlastníctva, pozemková kniha, výpis z katastra
  sl: zemljiška knjiga, zemljiškoknjižni izpisek, ZK izpisek
  sv: lagfart, inskrivningsregister
  see: cadastre, land ownership, title deed, land parcel, real estate
  see da: ejeroplysninger
  see fi: kiinteistön omistaja
  see fr: cadastre propriétaire
  see hu: ingatlan tulajdonosa, TAKARNET
  see it: visura catastale, proprietari terreni
  see lt: Registrų centras
  see pt: caderneta do terreno, conservatória
  see sv: fastighetsägare, ägarbyte fastighet

land ownership:
  bg: собственост върху земята, собственост на имот
  cs: vlastnictví nemovitostí
  da: ejerskab af jord
  de: Grundeigentum
  el: ιδιοκτησία γης
  en: land ownership, who owns land
  es: titularidad de fincas
  et: maaomand
  fi: maanomistus, kiinteistöjen omistus
  fr: propriété foncière
  ga: úinéireacht talún
  hr: vlasništvo nekretnina
  hu: földtulajdon
  it: proprietà fondiaria
  lt: žemės nuosavybė
  lv: zemes īpašums
  mt: sjieda tal-art
  nl: grondeigendom
  pl: własność gruntów
  pt: propriedade fundiária
  ro: proprietate funciară
  sk: vlastníctvo pôdy
  sl: lastništvo zemljišč
  sv: markägande
  see: land registry, landowner, ownership, title deed

boundary:
  bg: ?граница, административна граница
  cs: ?hranice, správní hranice
  da: ?grænse
  de: ?Grenze, Verwaltungsgrenzen, Grenzverlauf
  el: ?όρια, διοικητικά όρια, σύνορα
  en: boundary, administrative boundaries, borders
  es: límites administrativos, frontera
  et: ?piir, halduspiirid
  fi: hallinnolliset rajat, ?raja
  fr: limites administratives, frontière
  ga: teorainn, teorainneacha riaracháin
  hr: ?granica, administrativne granice
  hu: ?határ, közigazgatási határok
  it: confini amministrativi, confine, limiti amministrativi
  lt: ?ribos, administracinės ribos
  lv: robeža, administratīvās robežas
  mt: konfini, konfini amministrattivi, fruntiera
  nl: ?grens, bestuurlijke grenzen
  pl: ?granica, granice administracyjne
  pt: limites administrativos, CAOP, fronteira
  ro: limite administrative, graniță, frontieră
  sk: ?hranica, správne hranice
  sl: ?meja, upravne meje
  sv: ?gräns, administrativa gränser, gränser
  see: municipal boundary, administrative division, national border, region, municipality, administrative boundary
  see cs: hranice krajů
  see da: regionsgrænser
  see es: deslinde
  see fi: maakuntarajat
  see fr: contours
  see hu: megyehatár
  see nl: provinciegrenzen
  see pt: limites de freguesias
  see sk: hranice krajov
  see sv: länsgräns

administrative division:
  bg: административно деление
  cs: administrativní členění
  da: administrativ inddeling
  de: Verwaltungsgebiete, Verwaltungsgliederung
  el: διοικητική διαίρεση
  en: administrative division, administrative units
  es: división administrativa
  et: haldusjaotus
  fi: hallinnollinen aluejako
  fr: découpage administratif
  ga: roinnt riaracháin
  hr: administrativna podjela
  hu: közigazgatási beosztás
  it: suddivisione amministrativa
  lt: administracinis suskirstymas
  lv: administratīvais iedalījums
  mt: diviżjoni amministrattiva
  nl: bestuurlijke indeling
  pl: podział administracyjny
  pt: divisão administrativa
  ro: diviziune administrativă
  sk: administratívne členenie
  sl: upravna delitev
  sv: administrativ indelning
  see: boundary, administrative boundary, municipality, national border, municipal boundary

municipal boundary:
  bg: граници на общини
  cs: hranice obce
  da: kommunegrænser
  de: Gemeindegrenzen, Stadtgrenze, Gemeindegrenze
  el: όρια δήμων
  en: municipal boundaries, municipal boundary, city limits
  es: límites municipales, términos municipales, término municipal
  et: vallapiir
  fi: kuntarajat
  fr: limites communales, contours des communes, périmètre communal
  ga: teorainn bhardasach
  hr: granice općina
  hu: településhatár
  it: confini comunali, limite comunale
  lt: savivaldybių ribos
  lv: pašvaldību robežas
  mt: konfini tal-lokalitajiet
  nl: gemeentegrenzen, gemeentegrens, stadsgrens
  pl: granice gmin, granice miasta
  pt: limites de concelho, limites dos municípios
  ro: limitele comunelor
  sk: hranice obce
  sl: občinske meje, meje občin
  sv: kommungränser, kommungräns
  see: boundary, administrative boundary, municipality, administrative division, national border
  broader: boundary

region:
  bg: регион, област, регионален, областен, регионални, областни
  cs: region, ?kraj, regionální, krajský
  da: region, landsdel, regional, ?område
  de: Region, regional, ?Gebiet, ?Gegend
  el: περιφέρεια, περιφερειακός, διαμέρισμα χώρας
  en: region, regional, NUTS region
  es: región, comunidad autónoma, regional, CCAA, autonómico
  et: piirkond, regioon, piirkondlik, piirkonnad
  fi: maakunta, seutukunta, alueellinen, ?alue, seutu, alueellisen, seudun
  fr: région, régional
  ga: réigiún, réigiúnach, réigiúin
  hr: regija, regionalni
  hu: régió, regionális, régiók, ?terület, ?területek
  it: regione, regionale
  lt: regionas, regioninis
  lv: reģions, reģionāls, plānošanas reģions
  mt: reġjun, reġjonali
  nl: regio, gewest, regionaal, regio's, streek, ?gebied
  pl: region, województwo, regionalny
  pt: região, regional, regiões, regionais
  ro: regiune, regional, regiune de dezvoltare
  sk: región, ?kraj, regionálny, VÚC, krajský
  sl: regija, statistična regija, regionalni
  sv: region, regional, ?landskap, ?område, ?områden
  see: province, county, federal state, boundary, country
  see de: Regierungsbezirk
  see ro: Transilvania

federal state:
  bg: федерална провинция
  cs: spolková země
  da: delstat
  de: Bundesland, Bundesländer
  el: ομόσπονδο κρατίδιο
  en: federal state
  es: estado federado
  et: liidumaa
  fi: osavaltio
  fr: État fédéré
  ga: stát cónaidhme
  hr: savezna država
  hu: szövetségi tartomány
  it: stato federato
  lt: federalinė žemė
  lv: federālā zeme
  mt: stat federat
  nl: deelstaat
  pl: kraj związkowy
  pt: estado federado
  ro: stat federat
  sk: spolková krajina
  sl: zvezna dežela
  sv: delstat
  see: region, province
  broader: administrative division

province:
  bg: провинция, област административна
  cs: provincie
  da: provins, provinser
  de: Provinz
  el: επαρχία
  en: province
  es: provincia, provincial
  et: provints
  fi: lääni, provinssi
  fr: province
  ga: cúige, cúigí
  hr: provincija
  hu: tartomány
  it: provincia, provinciale
  lt: provincija
  lv: province
  mt: provinċja
  nl: provincie, provincies, provinciaal
  pl: ?prowincja
  pt: província
  ro: provincie
  sk: provincia, provincií
  sl: pokrajina, provinca
  sv: provins, provinser
  see: region, county, district, municipality, boundary, federal state, metropolitan area
  see de: Kanton
  see es: diputación
  see pt: concelho
  see sv: landsting
  broader: administrative division

county:
  bg: окръг
  cs: okres, okresní
  da: ?amt
  de: Landkreis, ?Kreis
  el: ?νομός, περιφερειακή ενότητα
  en: county
  es: condado, comarca
  et: maakond, maakonnad
  fi: piirikunta
  fr: ?département, départemental
  ga: contae, contaetha
  hr: županija, županijski
  hu: vármegye, megye
  it: contea, circondario
  lt: apskritis, apskričių
  lv: apriņķis
  mt: kontea
  nl: graafschap
  pl: powiat, powiatowy
  pt: condado
  ro: județ, județean, județene
  sk: okres, okresný
  sl: okrožje
  sv: ?län
  see: province, region, county administration, district
  broader: administrative division

district:
  bg: район
  cs: správní obvod
  da: distrikt
  de: ?Bezirk
  el: διοικητικό διαμέρισμα
  en: district
  es: distrito
  et: ringkond, ringkonna
  fi: ?piiri
  fr: arrondissement
  ga: ceantar, ceantair
  hr: kotar
  hu: ?járás
  it: distretto
  lt: rajonas
  lv: rajons
  mt: distrett
  nl: district, arrondissement
  pl: dystrykt
  pt: distrito
  ro: district
  sk: obvod
  sl: okraj
  sv: distrikt
  see: province, city district, county
  broader: administrative division

country:
  bg: ?държава, страна, държави
  cs: ?stát, ?země, státy
  da: land, lande, stat, nation
  de: ?Land, Staat, ?Länder, Staaten, Nation
  el: χώρα, κράτος, χώρες
  en: country, countries, nation, ?state
  es: país, países, ?estado, naciones
  et: riik, riigid, ?maa
  fi: ?maa, valtio, maat
  fr: pays, ?état, nation
  ga: tír, tíortha, ?stát, náisiún, tíre, náisiúin
  hr: država, ?zemlja, države
  hu: ország, országok, állam, államok
  it: paese, ?stato, paesi, nazione
  lt: ?šalis, valstybė, šalys
  lv: valsts, valstis, ?zeme, ?zemju
  mt: pajjiż, pajjiżi, stat, nazzjon
  nl: land, landen, ?staat, natie
  pl: kraj, państwo, kraje
  pt: ?país, países, ?estado, nação, nações
  ro: țară, țări, ?stat, națiune
  sk: krajina, štát, krajiny
  sl: država, države, dežela
  sv: ?land, länder, stat, nation
  see: European Union, region
  see el: έθνος
  see et: kodumaa
  see fi: kansakunta
  see hu: nemzet, nemzetek

Europe:
  bg: Европа, европейски
  cs: Evropa, evropský, evropské země
  da: Europa, europæisk, europæiske lande
  de: Europa, europäisch, europaweit
  el: Ευρώπη, ευρωπαϊκός, ευρωπαϊκές χώρες
  en: Europe, European
  es: Europa, europeo
  et: Euroopa, euroopalik
  fi: Eurooppa, eurooppalainen, eurooppalaisen
  fr: Europe, européen
  ga: an Eoraip, Eorpach
  hr: Europa, europski
  hu: Európa, európai, európai országok
  it: Europa, europeo
  lt: Europa, europinis, europietiškas
  lv: Eiropa, Eiropas, eiropeisks
  mt: Ewropa, Ewropew
  nl: Europa, Europees, Europese landen
  pl: Europa, europejski, europejskiego
  pt: Europa, europeu, europeus
  ro: Europa, european, europeni
  sk: Európa, európsky
  sl: Evropa, evropski
  sv: Europa, europeisk
  see: European Union, country, continent
  see da: EU-lande
  see de: EU-weit
  see fi: EU-maat
  see fr: UE 27
  see hu: EU-országok
  see nl: EU-landen
  see pl: unijny
  see sv: EU-länder

continent:
  bg: континент
  cs: kontinent
  da: kontinent
  de: Kontinent
  el: ήπειρος
  en: continent
  es: continente, continental
  et: manner
  fi: maanosa
  fr: continent
  ga: mór-roinn
  hr: kontinent
  hu: kontinens
  it: continente, continentale
  lt: žemynas
  lv: kontinents
  mt: kontinent
  nl: continent
  pl: kontynent
  pt: continente, continental
  ro: continent
  sk: kontinent
  sl: celina
  sv: kontinent, världsdel
  see: Europe

city:
  general: true
  bg: град, градски, градове, градче
  cs: město, městský, města, městečko, velkoměsto, městeček
  da: ?by, byer, købstad, storby
  de: Stadt, Städte, städtisch, Großstadt
  el: πόλη, πόλεις, αστικός, κωμόπολη
  en: city, town, urban
  es: ciudad, ciudades, urbano, urbana
  et: linn, linnad, linnaline, linnalise
  fi: kaupunki, kaupungit, suurkaupunki
  fr: ville, villes, urbain, citadin
  ga: cathair, baile mór, cathracha, uirbeach, bailte, cathrach
  hr: grad, gradovi, gradski, gradić, velegrad
  hu: város, nagyváros
  it: città, urbano
  lt: miestas, miestai, miesto, miestelis
  lv: pilsēta, pilsētas, pilsētiņa
  mt: belt, bliet, urban, ibliet
  nl: stad, steden, stedelijk
  pl: miasto, miasta, miejski, miasteczko, mieście
  pt: cidade, cidades, urbano, urbana
  ro: oraș, orașe, urban, municipii
  sk: mesto, mestá, mestský, mestečko, veľkomesto
  sl: mesto, mesta, mestni, mestece, velemesto
  sv: stad, tätort, storstad, storstäder
  see: municipality, city district, city centre, capital city, metropolitan area, regional capital
  see bg: мегаполис
  see da: centrum
  see fr: villes moyennes
  see hr: metropola
  see it: metropoli
  see pl: metropolia

city district:
  bg: квартал, градски район, квартали, микрорайон
  cs: městská část, čtvrť, městský obvod
  da: bydel, kvarter, bydele
  de: Stadtteil, Stadtbezirk, Ortsteil, ?Quartier, Stadtviertel, Viertel, Kiez
  el: συνοικία, γειτονιά, δημοτική ενότητα, γειτονιές, συνοικίες
  en: city district, neighbourhood, borough, ?quarter, neighborhood, city quarter
  es: barrio, distrito municipal, barrios, distritos, vecindario
  et: linnaosa, asum, linnaosad, linnajagu
  fi: kaupunginosa, kaupunginosat
  fr: quartier, quartiers, arrondissement municipal
  ga: comharsanacht, ceantar cathrach, comharsanachtaí
  hr: gradska četvrt, kvart, mjesni odbor, četvrt
  hu: városrész, kerület, városnegyed, kerületek, városnegyedek
  it: quartiere, rione, quartieri, circoscrizione, zone della città, NIL, nuclei di identità locale
  lt: seniūnija, mikrorajonas, miesto rajonas, kvartalas
  lv: apkaime, pilsētas rajons, mikrorajons
  mt: kwartier, viċinat, viċinati, lokalità, lokalitajiet
  nl: wijk, ?buurt, stadsdeel, wijken, stadswijk, deelgemeente, buurtindeling, wijkindeling
  pl: dzielnica, osiedle, dzielnice, ?rejon
  pt: bairro, freguesia, bairros, vizinhança, zona da cidade
  ro: cartier, ?sector, cartiere, sectoare, zonă din oraș
  sk: mestská časť, štvrť, mestské časti
  sl: mestna četrt, četrtna skupnost, soseska, krajevna skupnost, četrt, naselje v mestu
  sv: stadsdel, stadsdelar, ?kvarter, stadsområde
  see: city, municipality, district boundary, residential area, housing estate, district
  see fi: lähiö
  see it: municipi di Roma

village:
  bg: село, села, селце
  cs: vesnice, vesnický, ves
  da: landsby, landsbyer
  de: Dorf, Dörfer, ländlicher Ort
  el: χωριό, χωριά, κοινότητα χωριού
  en: village, villages
  es: ?pueblo, aldea, pedanía
  et: küla, külad, alevik
  fi: kylä, kylät, kirkonkylä
  fr: village, villages, bourg
  ga: sráidbhaile, sráidbhailte
  hr: selo, sela, seoski
  hu: falu, falvak, község, falusi
  it: villaggio, borgo, ?frazione, borghi, paesino
  lt: kaimas, kaimai, kaimelis
  lv: ciems, ciemi, ciemats
  mt: raħal, irħula
  nl: dorp, dorpen, ?kern, dorpskern
  pl: wieś, wsie, wioska, wiosek
  pt: aldeia, aldeias, ?vila, ?lugar
  ro: sat, sate, sătesc
  sk: dedina, dediny, dedinský
  sl: ?vas, vasi, vaški, vasica
  sv: ?by, byar, småort, samhälle på landet, landsbygdsort
  see: rural area, hamlet, settlement, municipality, rural development, city, small town
  broader: settlement
  see fr: villageois
  see ga: bailte fearainn
  see lv: pagasts
  see pl: sołectwo
  see pt: aldeamento
  see ro: sătean, comune

settlement:
  bg: населено място
  cs: ?sídlo
  da: bosættelse
  de: ?Siedlung, Ortschaft
  el: οικισμός
  en: settlement
  es: núcleo de población
  et: asula
  fi: taajama
  fr: localité
  ga: lonnaíocht, lonnaíochta
  hr: naselje
  hu: lakott terület
  it: centro abitato
  lt: gyvenvietė, gyvenviečių
  lv: apdzīvota vieta
  mt: insedjament
  nl: nederzetting, woonkern
  pl: miejscowość
  pt: povoação
  ro: localitate, localități
  sk: ?sídlo
  sl: naselje
  sv: bosättning
  see: village, city, built-up area, hamlet

metropolitan area:
  bg: агломерация, метрополен район
  cs: aglomerace, metropolitní oblast
  da: hovedstadsområde, storbyområde, byområde
  de: Metropolregion, Ballungsraum, Agglomeration, Stadtregion
  el: μητροπολιτική περιοχή, πολεοδομικό συγκρότημα
  en: metropolitan area, urban area, conurbation, metropolis
  es: área metropolitana, aglomeración urbana, conurbación, metropolitano
  et: linnastu, linnapiirkond, linnapiirkonna
  fi: metropolialue, pääkaupunkiseutu, kaupunkiseutu, pääkaupunkiseudun, kaupunkiseudun
  fr: métropole, agglomération, aire urbaine, agglo
  ga: ceantar cathrach mór, limistéar uirbeach
  hr: aglomeracija, urbano područje
  hu: agglomeráció, nagyvárosi térség
  it: area metropolitana, area urbana, conurbazione, città metropolitana
  lt: aglomeracija, metropolinis regionas
  lv: aglomerācija, metropoles areāls
  mt: żona metropolitana, żona urbana
  nl: grootstedelijk gebied, agglomeratie, stadsregio
  pl: obszar metropolitalny, aglomeracja
  pt: área metropolitana, área urbana
  ro: zonă metropolitană, aglomerare urbană
  sk: aglomerácia, metropolitná oblasť, aglomerácií
  sl: metropolitansko območje, mestno območje
  sv: storstadsområde, storstadsregion
  see: city, region, suburb, province, municipal association
  see it: hinterland
  see lv: Pierīga
  see pt: arredores

place:
  general: true
  bg: ?място, местоположение, местност, ?къде, локация
  cs: ?místo, lokalita, ?poloha, ?kde, lokace
  da: ?sted, lokalitet, beliggenhed, lokation
  de: ?Ort, Standort, ?Lage
  el: τόπος, τοποθεσία, ?θέση, τοποθεσίες
  en: ?place, location, ?site, whereabouts
  es: ?lugar, ubicación, localización, ?lugares, dónde está, ubicaciones
  et: ?koht, asukoht, paik, asukohti
  fi: ?paikka, sijainti, sijaintitieto, sijainnit, paikat, sijaintitiedon
  fr: ?lieu, emplacement, localisation, endroit, ?lieux
  ga: ?áit, suíomh, láthair, suíomhanna, áiteanna, ionad
  hr: mjesto, lokacija, ?položaj, gdje je
  hu: ?hely, helyszín, ?fekvés
  it: luogo, ?posizione, località, ubicazione, ?posto
  lt: ?vieta, vietovė, buvimo vieta, lokacija
  lv: ?vieta, atrašanās vieta, lokācija, atrašanās
  mt: ?post, lok, pożizzjoni, fejn jinsab
  nl: ?plaats, locatie, ligging, locaties, ?plek, plaatsen
  pl: ?miejsce, lokalizacja, ?położenie, ?gdzie
  pt: localização, lugar geográfico, ?lugares, ?localidade, local geográfico, localizações
  ro: ?loc, locație, amplasament, ?locuri, unde este
  sk: ?miesto, lokalita, ?poloha, ?kde, lokácia
  sl: ?kraj, lokacija, ?lega, kje je
  sv: ?plats, ?läge, lokalisering, platser, ?ort
  see: coordinates, address, point of interest, positioning

point of interest:
  bg: точка на интерес, обекти от интерес
  cs: bod zájmu, body zájmu
  da: interessepunkt, interessepunkter, POI
  de: Point of Interest, POI, Interessante Orte
  el: σημείο ενδιαφέροντος, σημεία ενδιαφέροντος
  en: point of interest, points of interest, POI
  es: punto de interés, puntos de interés, PDI
  et: huvipunkt, huvipunktid
  fi: kiinnostava kohde, kiinnostavat kohteet, POI
  fr: point d'intérêt, points d'intérêt, POI
  ga: pointe spéise, pointí spéise
  hr: točka interesa, točke interesa
  hu: érdekes hely, hasznos helyek, POI
  it: punto di interesse, punti di interesse, ?POI
  lt: lankytinas objektas, lankytini objektai, POI
  lv: interešu punkts, interešu punkti
  mt: punt ta' interess, punti ta' interess
  nl: nuttige plaatsen, interessepunt, POI
  pl: punkt użyteczności publicznej, punkty POI, POI, miejsca w okolicy
  pt: ponto de interesse, pontos de interesse, POI
  ro: punct de interes, puncte de interes
  sk: bod záujmu, body záujmu
  sl: točka zanimanja, točke zanimanja, interesna točka
  sv: intressepunkt, intressepunkter, POI
  see: place, sights, opening hours

distance:
  bg: разстояние
  cs: vzdálenost
  da: afstand
  de: Entfernung, Distanz
  el: απόσταση
  en: distance
  es: distancia
  et: kaugus, vahemaa, kaugused
  fi: etäisyys, välimatka, matkan pituus, etäisyydet
  fr: distance
  ga: achar, fad slí
  hr: udaljenost
  hu: távolság
  it: distanza
  lt: atstumas, nuotolis
  lv: attālums
  mt: distanza
  nl: afstand
  pl: odległość, dystans
  pt: distância, quilómetros de distância
  ro: distanță, kilometri distanță
  sk: vzdialenosť, dĺžka trasy
  sl: razdalja, oddaljenost, daljava
  sv: avstånd
  see: place, route planning, proximity, nearby, mileage
  see bg: дължина, километри
  see cs: kilometry
  see da: kilometer
  see el: χιλιόμετρα
  see et: kilomeeter
  see fi: kilometri
  see ga: ciliméadar, míle slí
  see hr: kilometri, daleko
  see hu: kilométer
  see lt: kilometrai
  see lv: kilometri
  see mt: kilometri
  see nl: kilometer
  see pl: kilometry
  see sk: kilometre
  see sl: kilometri
  see sv: kilometer

proximity:
  bg: близост, ?близо
  cs: nejbližší, ?blízko
  da: nærmeste, tæt på
  de: nächstgelegen, Umkreis, in meiner Nähe
  el: εγγύτητα, πλησιέστερος, κοντινότερος
  en: nearest, proximity, near me
  es: cercanía, cerca de mí
  et: lähim
  fi: lähin, lähellä minua
  fr: proximité, à proximité, ?proche
  ga: cóngaracht, gar dom
  hr: blizina, najbliži, blizu
  hu: közelség, legközelebbi, hozzám közel, környéken
  it: vicinanza, più vicino
  lt: artimiausias, arčiausiai
  lv: tuvums, tuvākais, tuvu man
  mt: viċinanza
  nl: nabijheid, dichtstbijzijnde, in mijn buurt, dichtbij
  pl: najbliższy, ?blisko
  pt: proximidade, perto de mim, ?perto
  ro: proximitate, cel mai apropiat, ?aproape
  sk: najbližší, ?blízko
  sl: najbližji, blizu
  sv: närhet, närmaste, nära mig
  see: distance, nearby, mileage

surface area:
  bg: площ, повърхност, квадратура
  cs: rozloha, ?plocha, výměra, plocha pozemku
  da: areal, fladeareal
  de: ?Fläche, Flächengröße
  el: έκταση, εμβαδόν, επιφάνεια
  en: surface area, land area
  es: superficie, extensión territorial
  et: pindala
  fi: pinta-ala
  fr: superficie, surface
  ga: achar dromchla, achar talún
  hr: ?površina, kvadratura
  hu: terület nagysága, területnagyság, alapterület, alapterületek
  it: superficie, ?estensione
  lt: plotas
  lv: platība
  mt: erja tas-superfiċje
  nl: oppervlakte, oppervlak
  pl: powierzchnia, pole powierzchni, metraż, ?obszar
  pt: superfície, extensão territorial, ?áreas
  ro: suprafață, întindere, suprafețe
  sk: rozloha, výmera, ?plocha
  sl: ?površina, površina ozemlja, kvadratura
  sv: areal, landareal, ytareal, ?yta
  see: land parcel, land use, square metre, hectare, square kilometre
  see bg: декари
  see de: Flächenberechnung
  see el: στρέμματα
  see en: acres
  see ga: acra
  see lt: plotas hektarais
  see lv: platība hektāros
  see mt: tomna
  see pt: área em hectares

square kilometre:
  bg: квадратни километри
  cs: kilometry čtvereční
  da: kvadratkilometer
  de: Quadratkilometer
  el: τετραγωνικά χιλιόμετρα
  en: square kilometres
  es: kilómetros cuadrados
  et: ruutkilomeeter
  fi: neliökilometri
  fr: kilomètres carrés
  ga: ciliméadar cearnach
  hr: kvadratni kilometri
  hu: négyzetkilométer
  it: chilometri quadrati
  lt: kvadratiniai kilometrai
  lv: kvadrātkilometri
  mt: kilometri kwadri
  nl: vierkante kilometer
  pl: kilometr kwadratowy
  pt: quilómetros quadrados
  ro: kilometri pătrați
  sk: kilometre štvorcové
  sl: kvadratni kilometri
  sv: kvadratkilometer
  see: surface area, hectare, square metre

square metre:
  bg: квадратни метри
  cs: metry čtvereční
  da: kvadratmeter, m2
  de: Quadratmeter
  el: τετραγωνικά μέτρα
  en: square metres
  es: metros cuadrados, m2
  et: ruutmeeter
  fi: neliömetri, neliöt
  fr: mètres carrés, m2
  ga: méadar cearnach
  hr: kvadratni metri
  hu: négyzetméter
  it: metri quadri, mq
  lt: kvadratiniai metrai
  lv: kvadrātmetri
  mt: metri kwadri
  nl: vierkante meter, m2
  pl: metr kwadratowy
  pt: metros quadrados, m2
  ro: metri pătrați, mp
  sk: metre štvorcové
  sl: kvadratni metri
  sv: kvadratmeter
  see: surface area, hectare, square kilometre

elevation:
  bg: надморска височина, височина
  cs: nadmořská výška, výškopis, nadmořská, výška nad mořem, nadmořských výšek
  da: ?højde, terrænhøjde, højdedata, meter over havet
  de: ?Höhe, Höhendaten, Geländehöhe, Meereshöhe
  el: υψόμετρο, υψομετρία, ύψος εδάφους
  en: elevation, altitude, height above sea level, ?height
  es: altitud, elevación, altimetría, ?altura, metros de altitud
  et: kõrgus merepinnast, kõrgusandmed, kõrgus
  fi: ?korkeus, maaston korkeus, korkeustiedot, metriä merenpinnasta, korkeustieto, ?korkeuden
  fr: altitude, altimétrie
  ga: airde, ingearchló
  hr: nadmorska visina, visina terena
  hu: tengerszint feletti magasság, magasság
  it: altitudine, quota altimetrica, altimetria, ?quota, altezza sul mare
  lt: aukštis virš jūros lygio, altitudė, aukštis, altitudžių, aukščio
  lv: augstums virs jūras līmeņa, augstuma dati, augstums
  mt: ?għoli, elevazzjoni, altitudni
  nl: ?hoogte, hoogtegegevens, AHN, hoogteligging, NAP-hoogte
  pl: wysokość nad poziomem morza, wysokość, n.p.m
  pt: altitude, altimetria, ?altura
  ro: altitudine, elevație, ?înălțime
  sk: nadmorská výška, výškopis, nadmorských výšok
  sl: nadmorska višina, višina terena
  sv: höjd över havet, höjddata, ?höjd, meter över havet
  see: digital terrain model, terrain, topographic map, mountain, landform, topography
  see da: højdepunkt
  see de: Höhenmeter
  see en: ascent
  see es: desnivel
  see fr: dénivelé, profil altimétrique
  see it: dislivello
  see nl: zeeniveau
  see pt: desnível

landform:
  bg: релеф
  cs: reliéf
  da: terrænform
  de: Relief
  el: ανάγλυφο
  en: landform, terrain relief
  es: relieve
  et: reljeef
  fi: pinnanmuodot
  fr: relief
  ga: tír-raon
  hr: reljef
  hu: domborzat, domborzati
  it: ?rilievo
  lt: reljefas
  lv: reljefs
  mt: riljiev
  nl: reliëf
  pl: ukształtowanie terenu, rzeźba terenu
  pt: relevo
  ro: relief
  sk: reliéf
  sl: relief
  sv: terräng
  see: elevation, terrain, topography, geomorphology

digital terrain model:
  bg: цифров модел на терена, цифров модел на релефа
  cs: digitální model terénu, digitální model reliéfu, DMR, výškový model
  da: digital terrænmodel, højdemodel, danmarks højdemodel, DHM
  de: digitales Geländemodell, DGM, Höhenmodell
  el: ψηφιακό μοντέλο εδάφους, ψηφιακό υψομετρικό μοντέλο, DEM, DTM, ψηφιακό μοντέλο υψομέτρων
  en: digital terrain model, digital elevation model, DEM
  es: modelo digital del terreno, modelo digital de elevaciones, MDT, MDE, modelo del terreno
  et: kõrgusmudel, maapinna kõrgusmudel, digitaalne kõrgusmudel, kõrgusmudeli
  fi: korkeusmalli, maastomalli, digitaalinen korkeusmalli
  fr: modèle numérique de terrain, MNT, modèle numérique d'élévation, MNE, modèle de terrain, RGE ALTI
  ga: samhail dhigiteach tír-raoin, samhail dhigiteach airde
  hr: digitalni model reljefa, digitalni model terena, DMR
  hu: digitális domborzatmodell, digitális terepmodell, DDM
  it: modello digitale del terreno, DTM, modello digitale di elevazione, modello del terreno
  lt: skaitmeninis reljefo modelis
  lv: digitālais reljefa modelis, digitālais augstuma modelis
  mt: mudell diġitali tat-terren, mudell diġitali tal-elevazzjoni
  nl: hoogtemodel, digitaal terreinmodel, actueel hoogtebestand nederland
  pl: numeryczny model terenu, NMT
  pt: modelo digital do terreno, modelo digital de elevação, MDT, MDE, modelo do terreno
  ro: model digital al terenului, model digital de elevație, MDT, modelul terenului, MNT
  sk: digitálny model reliéfu, digitálny model terénu, DMR
  sl: digitalni model višin, digitalni model reliefa, DMV
  sv: höjdmodell, terrängmodell, digital höjdmodell, markhöjdmodell
  see: elevation, laser scanning, digital surface model, hillshade
  broader: elevation

digital surface model:
  bg: цифров модел на повърхността
  cs: digitální model povrchu
  da: digital overflademodel
  de: digitales Oberflächenmodell, Oberflächenmodell
  el: ψηφιακό μοντέλο επιφάνειας
  en: digital surface model, surface model
  es: modelo digital de superficie, MDS, modelo digital de superficies
  et: digitaalne pinnamudel
  fi: pintamalli
  fr: modèle numérique de surface, MNS
  ga: samhail dhigiteach dromchla
  hr: digitalni model površine
  hu: digitális felszínmodell
  it: modello digitale di superficie, DSM
  lt: skaitmeninis paviršiaus modelis
  lv: digitālais virsmas modelis
  mt: mudell diġitali tal-wiċċ
  nl: digitaal oppervlaktemodel, oppervlaktemodel, DSM
  pl: numeryczny model pokrycia terenu, model pokrycia terenu
  pt: modelo digital de superfície, MDS
  ro: model digital al suprafeței
  sk: digitálny model povrchu
  sl: digitalni model površja
  sv: ytmodell
  see: digital terrain model
  broader: elevation

contour lines:
  bg: хоризонтали, изохипси
  cs: vrstevnice
  da: højdekurver, højdekurve
  de: Höhenlinien, Isohypsen
  el: ισοϋψείς καμπύλες, ισοϋψείς
  en: contour lines, contours
  es: curvas de nivel
  et: samakõrgusjooned, kõrgusjooned
  fi: korkeuskäyrät, korkeuskäyrä
  fr: courbes de niveau
  ga: línte comhairde
  hr: slojnice, izohipse
  hu: szintvonalak, szintvonal
  it: curve di livello, isoipse
  lt: horizontalės, izohipsės
  lv: horizontāles, augstumlīknes
  mt: linji tal-kontorn
  nl: hoogtelijnen
  pl: poziomice, warstwice
  pt: curvas de nível
  ro: curbe de nivel, izohipse
  sk: vrstevnice, vrstevnica
  sl: plastnice, izohipse
  sv: höjdkurvor, nivåkurvor
  see: elevation, topographic map
  see en: isolines
  see es: isolíneas
  see fr: isolignes
  see nl: isolijnen
  see pt: isolinhas
  broader: elevation

laser scanning:
  bg: лазерно сканиране, лидар
  cs: laserové skenování, lidar
  da: laserscanning, lidar
  de: Laserscanning, LiDAR, Airborne Laserscanning
  el: σάρωση λέιζερ, lidar, σάρωση laser
  en: lidar, laser scanning
  es: lidar, escaneo láser, escáner láser
  et: laserskaneerimine, lidar, aerolaserskaneerimine, laserskaneerimise, aerolaserskaneerimise
  fi: laserkeilaus, lidar, laserkeilauksen
  fr: lidar, balayage laser, lidar HD, scanner laser
  ga: lidar, scanadh léasair
  hr: lasersko skeniranje, lidar
  hu: lézerszkennelés, lidar
  it: lidar, scansione laser, laser scanner
  lt: lazerinis skenavimas, lidar
  lv: lāzerskenēšana, lidar
  mt: lidar, skennjar bil-lejżer
  nl: laserscanning, lidar, laseraltimetrie
  pl: skaning laserowy, lidar, skaner laserowy
  pt: lidar, varrimento laser, scanner laser
  ro: scanare laser, lidar
  sk: laserové skenovanie, lidar
  sl: lasersko skeniranje, lidar
  sv: laserskanning, lidar, laserdata
  see: digital terrain model, remote sensing, 3D city model, point cloud
  see el: 3D σάρωση
  broader: remote sensing

point cloud:
  bg: облак от точки
  cs: mračno bodů
  da: punktsky
  de: Punktwolke
  el: νέφος σημείων
  en: point cloud
  es: nube de puntos
  et: punktipilv
  fi: pistepilvi
  fr: nuage de points
  ga: néal pointí
  hr: oblak točaka
  hu: pontfelhő
  it: nuvola di punti
  lt: taškų debesis
  lv: punktu mākonis
  mt: point cloud
  nl: puntenwolk
  pl: chmura punktów
  pt: nuvem de pontos, nuvens de pontos
  ro: nor de puncte
  sk: mračno bodov
  sl: oblak točk
  sv: punktmoln
  see: laser scanning, 3D model

3D city model:
  bg: 3D модел на град
  cs: 3D model města, 3D model budov
  da: 3D-bymodel
  de: 3D-Stadtmodell, 3D-Gebäudemodell
  el: τρισδιάστατο μοντέλο πόλης
  en: 3D city model, 3D building model
  es: modelo 3D de ciudad, edificios 3D
  et: 3D linnamudel, hoonete 3D mudelid
  fi: 3D-kaupunkimalli, kaupunkimalli
  fr: maquette 3D de ville, bâtiments 3D
  ga: samhail 3T cathrach
  hr: 3D model grada, 3D model zgrada
  hu: 3D városmodell, 3D épületmodell
  it: modello 3D della città, edifici 3D
  lt: 3D miesto modelis
  lv: 3D pilsētas modelis
  mt: mudell 3D tal-belt
  nl: 3D-stadsmodel, 3D BAG
  pl: model 3D miasta, model 3D budynków
  pt: modelo 3D da cidade, edifícios 3D
  ro: model 3D al orașului
  sk: 3D model mesta
  sl: 3D model mesta
  sv: 3D-stadsmodell, stadsmodell
  see: building, digital twin, laser scanning, 3D model, CityGML, building height
  broader: 3D model
  see el: 3D χάρτης

CityGML:
  bg: CityGML
  cs: CityGML
  da: CityGML
  de: CityGML
  el: CityGML
  en: CityGML
  es: CityGML
  et: CityGML
  fi: CityGML
  fr: CityGML
  ga: CityGML
  hr: CityGML
  hu: CityGML
  it: CityGML
  lt: CityGML
  lv: CityGML
  mt: CityGML
  nl: CityGML
  pl: CityGML
  pt: CityGML
  ro: CityGML
  sk: CityGML
  sl: CityGML
  sv: CityGML
  see: 3D city model, GML
  broader: 3D city model

3D model:
  bg: триизмерен модел, 3D модел
  cs: trojrozměrný model, 3D model
  da: 3D-model
  de: 3D-Modell
  el: τρισδιάστατο μοντέλο
  en: 3D model
  es: modelo 3D
  et: kolmemõõtmeline mudel
  fi: 3D-malli
  fr: modèle 3D
  ga: samhail 3T
  hr: trodimenzionalni model, 3D model
  hu: háromdimenziós modell
  it: modello 3D
  lt: trimatis modelis
  lv: trīsdimensiju modelis
  mt: mudell 3D
  nl: 3D-model
  pl: model trójwymiarowy
  pt: modelo 3D
  ro: model 3D
  sk: trojrozmerný model, 3D model
  sl: trirazsežni model, 3D model
  sv: 3D-modell
  see: 3D city model, computer-aided design, 3D modelling, AutoCAD, point cloud

building:
  bg: сграда, сгради, сграден фонд, ?обект, постройка
  cs: budova, budovy, stavby a budovy
  da: bygning, bygninger, bygningsdata
  de: Gebäude, Gebäudedaten, Bauwerk, Bauten
  el: κτίριο, κτίρια, κτήριο, κτηρίων, οικοδόμημα
  en: building, buildings, edifice
  es: edificio, edificios, inmuebles construidos, edificaciones, edificación
  et: hoone, hooned, ehitis, ehitised
  fi: rakennus, rakennukset, rakennustiedot, rakennuskanta
  fr: bâtiment, bâtiments, bâti, immeuble, édifice
  ga: foirgneamh, foirgnimh
  hr: zgrada, zgrade, građevina, objekt
  hu: épület, épületek, építmény, épületadatok
  it: edificio, edifici, fabbricato, palazzo
  lt: pastatas, pastatai, statinys
  lv: ēka, ēkas, ?būve
  mt: ?bini, binjiet
  nl: gebouw, gebouwen, ?pand, ?panden, bouwwerk, bebouwing
  pl: budynek, budynki, budowla, gmach, ?obiekt
  pt: edifício, edifícios, prédio, edificado, imóveis construídos
  ro: clădire, clădiri, construcții existente, imobile, imobil
  sk: budova, budovy
  sl: stavba, stavbe, zgradba, objekt
  sv: byggnad, byggnader, byggnadsdata, bebyggelse, byggnadsverk
  see: house, building footprint, building register, public building, construction, apartment building, building height, year of construction
  see et: EHR
  see mt: blokka
  see nl: gebouwde omgeving
  see ro: blocuri

aerial photo:
  bg: въздушна снимка, аерофотоснимка, снимки от въздуха, аерофото
  cs: letecký snímek, letecké snímky, letecké fotky, leteckých fotek
  da: luftfoto, luftbillede
  de: Luftbild, Luftbilder, Luftaufnahme
  el: αεροφωτογραφία, αεροφωτογραφίες
  en: aerial photo, aerial imagery, air photo
  es: fotografía aérea, foto aérea, fotos aéreas, vista aérea
  et: aerofoto, aerofotod
  fi: ilmakuva, ilmakuvat, ilmavalokuva
  fr: photo aérienne, photographie aérienne, vue aérienne, photos aériennes
  ga: aerghrianghraf, íomháineacht ón aer
  hr: zračna snimka, slike iz zraka
  hu: légifelvétel, légi fotó, légi felvétel, légifotó
  it: foto aerea, fotografia aerea, vista aerea
  lt: aerofotografija, aerofoto
  lv: aerofotogrāfija, aerofoto
  mt: ritratt mill-ajru
  nl: luchtfoto, luchtfoto's, luchtfoto maken, luchtopname
  pl: zdjęcie lotnicze, zdjęcia lotnicze, zdjęcia z lotu ptaka
  pt: fotografia aérea, foto aérea, vista aérea
  ro: fotografie aeriană, imagini aeriene, poze aeriene, vedere aeriană, fotografii aeriene
  sk: letecká snímka, letecké fotky, leteckých snímok, leteckých fotiek
  sl: letalski posnetek, aeroposnetek, letalski posnetki, posnetki iz zraka, aeroposnetka
  sv: flygfoto, flygbild, flygbilder, flygfoton
  see: satellite image, orthophoto, drone image, map, drone, photogrammetry
  see es: vuelo fotogramétrico
  see fr: prises de vue
  see it: ripresa aerea

drone image:
  bg: снимки от дрон
  cs: fotky z dronu
  da: dronefoto
  de: Drohnenbilder
  el: εικόνες από drone
  en: drone imagery
  es: imágenes de dron
  et: droonifoto
  fi: dronekuva
  fr: images de drone
  ga: íomhánna dróin
  hr: snimke dronom
  hu: drónfelvétel
  it: immagini da drone
  lt: drono nuotraukos
  lv: drona attēli
  mt: ritratti bid-dron
  nl: dronefoto
  pl: zdjęcia z drona
  pt: imagens de drone
  ro: imagini din dronă
  sk: fotky z dronu
  sl: posnetki z dronom
  sv: drönarbild
  see: aerial photo, drone, orthophoto
  broader: aerial photo

orthophoto:
  bg: ортофото
  cs: ortofoto
  da: ortofoto
  de: Orthofoto, Orthophoto
  el: ορθοφωτογραφία, ορθοφωτοχάρτης, ορθοφωτογραφίες
  en: orthophoto, orthoimagery
  es: ortofoto, ortofotografía, PNOA
  et: ortofoto
  fi: ortokuva
  fr: orthophoto, orthophotographie
  ga: ortafótó
  hr: ortofoto, digitalni ortofoto
  hu: ortofotó
  it: ortofoto, ortofoto digitale, ortofotopiano, ortofotopiani
  lt: ortofotografija, ortofoto žemėlapis, ortofoto
  lv: ortofoto, ortofotokarte, ortofotokaršu
  mt: ortofoto
  nl: orthofoto
  pl: ortofotomapa, ortofoto
  pt: ortofoto, ortofotomapa
  ro: ortofotoplan, ortofotoplanuri
  sk: ortofoto, ortofotomozaika
  sl: ortofoto
  sv: ortofoto
  see: aerial photo, satellite image, drone image
  broader: aerial photo

street view:
  bg: панорамни снимки на улици, улична панорама
  cs: pohled do ulice
  da: gadefoto, gadebilleder
  de: Straßenpanorama, Straßenbefahrung
  el: πανοραμικές εικόνες δρόμων, Street View
  en: street view, street-level imagery
  es: imágenes a pie de calle, vista de calle, fotos de calles
  et: tänavavaade, tänavapanoraam
  fi: katunäkymä, katukuva
  fr: vue de rue, vues immersives, photos de rue
  ga: radharc sráide
  hr: pogled na ulicu
  hu: utcakép, utcanézet, utcanézetek
  it: immagini a livello stradale, vista stradale
  lt: gatvės vaizdas
  lv: ielas skats
  mt: veduta tat-triq
  nl: straatbeeld, cyclorama
  pl: widok ulicy, panoramy uliczne
  pt: vista de rua, fotos de ruas
  ro: imagini stradale panoramice, vedere stradală
  sk: pohľad na ulicu
  sl: pogled ulice
  sv: gatuvy, gatubilder
  see: aerial photo, road, panoramic image
  see bg: Google Street View
  see cs: Google Street View, panoramatu, panoram
  see da: Google Street View
  see de: Google Street View
  see es: Google Street View
  see et: Google Street View
  see fi: Google Street View
  see fr: Panoramax, Google Street View
  see hr: Google Street View
  see hu: Google Street View
  see it: Google Street View
  see lt: Google Street View
  see lv: Google Street View
  see mt: Google Street View
  see nl: Google Street View
  see pl: Google Street View
  see pt: Google Street View
  see ro: Google Street View
  see sk: Google Street View
  see sl: Google Street View
  see sv: Google Street View

panoramic image:
  bg: панорама
  cs: panoramatické snímky, panorama
  da: panoramabilleder
  de: Panoramabilder
  el: πανόραμα
  en: panoramic images
  es: imágenes panorámicas
  et: panoraamfotod
  fi: panoraamakuvat
  fr: images panoramiques
  ga: íomhánna panorámacha
  hr: panoramske snimke
  hu: panorámaképek
  it: immagini panoramiche
  lt: panoraminiai vaizdai
  lv: panorāmas attēli
  mt: stampi panoramiċi
  nl: panoramabeelden
  pl: zdjęcia panoramiczne
  pt: imagens panorâmicas
  ro: imagini panoramice
  sk: panoramatické snímky, panoramatických snímok
  sl: panoramski posnetki
  sv: panoramabilder
  see: street view, photo

satellite image:
  bg: сателитна снимка, сателитни изображения
  cs: satelitní snímek, družicový snímek, satelitní snímky
  da: satellitbillede, satellitbilleder, satellitfoto
  de: Satellitenbild, Satellitenbilder, Satellitendaten, Satellitenaufnahmen, Satellitenfoto
  el: δορυφορική εικόνα, δορυφορικές εικόνες, δορυφορική φωτογραφία
  en: satellite image, satellite imagery, satellite data, satellite photo, satellite view, satellite pictures
  es: imagen de satélite, imágenes satelitales, foto satélite, imágenes de satélite, vista satélite
  et: satelliidipilt, satelliidipildid, satelliidiandmed, satelliidipilte
  fi: satelliittikuva, satelliittikuvat, satelliittidata
  fr: image satellite, imagerie satellitaire, images satellites, photo satellite, vue satellite, photos satellites
  ga: íomhá satailíte, íomháineacht satailíte
  hr: satelitska snimka, satelitske snimke
  hu: műholdkép, műholdfelvétel, műholdas adatok
  it: immagine satellitare, immagini satellitari, foto satellitari, foto satellite, vista satellite
  lt: palydovinis vaizdas, palydovinės nuotraukos, palydoviniai duomenys
  lv: satelītattēls, satelītattēli, satelītdati
  mt: stampa satellitari, immaġni satellitari
  nl: satellietbeeld, satellietbeelden, satellietdata, satellietfoto, satellietfoto's
  pl: zdjęcie satelitarne, zobrazowania satelitarne, dane satelitarne, obrazy satelitarne
  pt: imagem de satélite, imagens de satélite, foto de satélite, vista de satélite
  ro: imagine satelitară, imagini satelitare, imagini din satelit, poze din satelit, vedere din satelit, hartă din satelit
  sk: satelitná snímka, družicová snímka, satelitné snímky, satelitných snímok, družicových snímok
  sl: satelitski posnetek, satelitski posnetki, satelitski podatki
  sv: satellitbild, satellitbilder, satellitdata, satellitfoto
  see: earth observation, satellite, aerial photo, Sentinel
  broader: remote sensing

satellite:
  bg: сателит, спътник, спътници
  cs: družice, satelit
  da: satellit, satellitter
  de: Satellit, Satelliten
  el: δορυφόρος, δορυφόροι
  en: satellite, satellites
  es: satélite, satélites, satelital
  et: satelliit, satelliidid
  fi: satelliitti, satelliitit
  fr: satellite, satellites, satellitaire
  ga: satailít, satailítí
  hr: satelit, sateliti
  hu: műhold, műholdak
  it: satellite, satelliti, satellitare, satellitari
  lt: palydovas, palydovai
  lv: satelīts, satelīti
  mt: satellita, satelliti
  nl: satelliet, satellieten
  pl: satelita, satelity, satelitarny, satelici
  pt: satélite, satélites
  ro: satelit, sateliți
  sk: družica, satelit
  sl: satelit, sateliti
  sv: satellit, satelliter
  see: satellite image, satellite navigation, earth observation

earth observation:
  bg: наблюдение на земята
  cs: pozorování země
  da: jordobservation
  de: Erdbeobachtung
  el: παρατήρηση της γης, γεωσκόπηση, δορυφορική παρατήρηση
  en: earth observation, EO data
  es: observación de la tierra
  et: maa seire, kaugseireandmed, satelliitseire
  fi: kaukohavainnointi, maan havainnointi, kaukohavainnoinnin
  fr: observation de la terre
  ga: faire na cruinne
  hr: promatranje zemlje
  hu: földmegfigyelés
  it: osservazione della terra
  lt: žemės stebėjimas, palydovinis stebėjimas
  lv: zemes novērošana
  mt: osservazzjoni tad-dinja
  nl: aardobservatie
  pl: obserwacja ziemi
  pt: observação da terra
  ro: observarea pământului
  sk: pozorovanie zeme
  sl: opazovanje zemlje
  sv: jordobservation
  see: satellite image, remote sensing, Copernicus, Sentinel, environmental monitoring, crop monitoring

Copernicus:
  bg: Коперник, Copernicus
  cs: Copernicus
  da: Copernicus
  de: Copernicus
  el: Copernicus
  en: Copernicus
  es: Copernicus
  et: Copernicus
  fi: Copernicus
  fr: Copernicus
  ga: Copernicus
  hr: Copernicus
  hu: Copernicus
  it: Copernicus
  lt: Copernicus
  lv: Copernicus
  mt: Copernicus
  nl: Copernicus
  pl: Copernicus
  pt: Copernicus
  ro: Copernicus
  sk: Copernicus
  sl: Copernicus
  sv: Copernicus
  see: earth observation, satellite image, Sentinel
  broader: earth observation

Sentinel:
  bg: Sentinel
  cs: Sentinel
  da: Sentinel
  de: Sentinel
  el: Sentinel
  en: Sentinel
  es: Sentinel
  et: Sentinel
  fi: Sentinel
  fr: Sentinel
  ga: Sentinel
  hr: Sentinel
  hu: Sentinel
  it: Sentinel
  lt: Sentinel
  lv: Sentinel
  mt: Sentinel
  nl: Sentinel
  pl: Sentinel
  pt: Sentinel
  ro: Sentinel
  sk: Sentinel
  sl: Sentinel
  sv: Sentinel
  see: earth observation, satellite image, Copernicus
  broader: satellite image

remote sensing:
  bg: дистанционни изследвания, дистанционно сондиране
  cs: dálkový průzkum země, DPZ
  da: fjernmåling, remote sensing
  de: Fernerkundung, Fernerkundungsdaten
  el: τηλεπισκόπηση
  en: remote sensing
  es: teledetección, percepción remota
  et: kaugseire
  fi: kaukokartoitus, kaukokartoituksen
  fr: télédétection
  ga: cianbhraiteacht
  hr: daljinska istraživanja
  hu: távérzékelés
  it: telerilevamento
  lt: nuotoliniai tyrimai
  lv: tālizpēte, tālizpēšu
  mt: telerilevament
  nl: remote sensing, teledetectie
  pl: teledetekcja
  pt: deteção remota, sensoriamento remoto
  ro: teledetecție
  sk: diaľkový prieskum zeme, DPZ
  sl: daljinsko zaznavanje
  sv: fjärranalys
  see: earth observation, satellite image, laser scanning, photogrammetry, crop monitoring, vegetation index
  broader: earth observation
  see en: multispectral, radar imagery

satellite navigation:
  bg: сателитна навигация, GPS, GNSS
  cs: satelitní navigace, GPS, GNSS, GPS navigace
  da: satellitnavigation, GPS, GNSS
  de: Satellitennavigation, GPS, GNSS
  el: δορυφορική πλοήγηση, GPS, GNSS
  en: satellite navigation, GPS, GNSS, satnav
  es: navegación por satélite, GPS, GNSS, señal GPS
  et: satelliitnavigatsioon, GPS, GNSS
  fi: satelliittipaikannus, GPS, GNSS, satelliittipaikannuksen
  fr: navigation par satellite, GPS, GNSS, signal GPS
  ga: loingseoireacht satailíte, GPS
  hr: satelitska navigacija, GPS, GPS navigacija
  hu: műholdas navigáció, műholdas helymeghatározás, GPS, GNSS
  it: GPS, GNSS, segnale GPS, navigazione satellitare GNSS
  lt: palydovinė navigacija, GPS, GNSS
  lv: satelītnavigācija, GPS, GNSS
  mt: navigazzjoni bis-satellita, GPS
  nl: satellietnavigatie, GPS, GNSS
  pl: nawigacja satelitarna, GPS, GNSS, lokalizacja GPS
  pt: navegação por satélite, GPS, GNSS, sinal GPS
  ro: navigație prin satelit, GPS
  sk: satelitná navigácia, GPS, GNSS
  sl: satelitska navigacija, GPS, GNSS, GPS navigacija
  sv: satellitnavigering, satellitpositionering, GPS, GNSS
  see: positioning, Galileo, coordinates, navigation system, satellite
  see el: στίγμα
  see hr: CROPOS
  see lt: LitPOS
  see lv: LatPos
  see mt: navigatur
  see ro: ROMPOS
  broader: positioning

Galileo:
  bg: Галилео, Galileo
  cs: Galileo
  da: Galileo
  de: Galileo
  el: Galileo
  en: Galileo
  es: Galileo
  et: Galileo
  fi: Galileo
  fr: Galileo
  ga: Galileo
  hr: Galileo
  hu: Galileo
  it: Galileo
  lt: Galileo
  lv: Galileo
  mt: Galileo
  nl: Galileo
  pl: Galileo
  pt: Galileo
  ro: Galileo
  sk: Galileo
  sl: Galileo
  sv: Galileo
  see: satellite navigation, positioning
  broader: satellite navigation

positioning:
  bg: позициониране
  cs: určování polohy
  da: positionering, stedbestemmelse
  de: ?Positionierung, Standortbestimmung
  el: εντοπισμός θέσης
  en: positioning
  es: ?posicionamiento
  et: positsioneerimine, asukoha määramine, positsioneerimise
  fi: paikannus, paikannuksen
  fr: positionnement, géopositionnement
  ga: suíomhú, suíomhaithe
  hr: pozicioniranje
  hu: helymeghatározás
  it: posizionamento
  lt: padėties nustatymas
  lv: pozicionēšana
  mt: pożizzjonament
  nl: plaatsbepaling, locatie bepalen
  pl: ?pozycjonowanie
  pt: posicionamento
  ro: poziționare
  sk: určovanie polohy
  sl: določanje položaja
  sv: positionering
  see: satellite navigation, geolocation, indoor positioning, place, Galileo

indoor positioning:
  bg: позициониране на закрито
  cs: vnitřní lokalizace, navigace v budovách
  da: indendørs positionering
  de: Indoor-Navigation, Indoor-Ortung
  el: εντοπισμός θέσης σε εσωτερικό χώρο, εσωτερική πλοήγηση
  en: indoor positioning, indoor navigation
  es: posicionamiento en interiores
  et: siseruumi positsioneerimine, sisenavigatsioon
  fi: sisätilapaikannus, sisätilapaikannuksen
  fr: localisation en intérieur
  ga: suíomhú laistigh
  hr: pozicioniranje u zatvorenom, unutarnja navigacija
  hu: beltéri helymeghatározás, beltéri navigáció
  it: posizionamento indoor, navigazione indoor
  lt: padėties nustatymas patalpose
  lv: pozicionēšana iekštelpās
  mt: pożizzjonament fuq ġewwa
  nl: indoorpositionering, indoornavigatie
  pl: lokalizacja wewnątrz budynków, nawigacja wewnętrzna
  pt: posicionamento interior, navegação interior
  ro: poziționare în interior, navigație interioară
  sk: lokalizácia v interiéri, vnútorná navigácia
  sl: notranje pozicioniranje, notranja navigacija
  sv: inomhuspositionering, inomhusnavigering
  see: positioning, building, floor plan, satellite navigation
  see da: indendørs kort
  see en: indoor map
  see fi: sisäkartta
  broader: positioning

surveying:
  bg: геодезия, геодезически измервания, геодезически
  cs: geodézie, zeměměřictví, zaměření
  da: landmåling, opmåling, geodæsi
  de: ?Vermessung, Geodäsie, Landvermessung
  el: τοπογράφηση, γεωδαισία, αποτύπωση
  en: surveying, land survey, geodesy
  es: agrimensura, geodesia, levantamiento topográfico
  et: geodeesia, maamõõtmine, mõõdistamine, geodeetiline mõõdistus
  fi: maanmittaus, geodesia, maanmittauksen
  fr: géodésie, arpentage, relevé topographique
  ga: suirbhéireacht talún, geodasaíocht, geodasaíochta
  hr: geodezija, izmjera zemljišta, geodetska izmjera, geodetski
  hu: geodézia, földmérés, geodéziai
  it: geodesia, rilievo topografico, agrimensura
  lt: geodezija, žemės matavimai, geodeziniai matavimai, topografinė nuotrauka
  lv: ģeodēzija, mērniecība, uzmērīšana
  mt: kejl tal-art, ġeodesija
  nl: landmeetkunde, landmeten, geodesie
  pl: geodezja, pomiary geodezyjne, geodezyjny, pomiar działki
  pt: geodesia, levantamento topográfico, topografia de terrenos, agrimensura
  ro: geodezie, măsurători topografice, ridicare topografică, măsurătoare teren, ridicări topografice
  sk: geodézia, geodetické merania, zememeračstvo, geodézií
  sl: geodezija, geodetska izmera, geodetski, meritev parcele
  sv: lantmäteri, geodesi, inmätning
  see: cadastre, coordinate reference system, land surveyor, survey marker, geodetic network, mapping agency
  see bg: трасиране на имот
  see cs: vytyčení pozemku
  see da: afsætning af hus
  see de: Vermessungsamt
  see fi: mittausryhmä
  see fr: bornage
  see hr: iskolčenje
  see hu: telekkitűzés
  see lv: topogrāfiskais plāns
  see sk: vytýčenie pozemku
  see sl: zakoličba
  see sv: utstakning

land surveyor:
  bg: геодезист
  cs: geodet, zeměměřič
  da: landinspektør, landmåler
  de: Vermesser, Vermessungsbüro
  el: τοπογράφος, τοπογράφος μηχανικός
  en: surveyor, land surveyor
  es: topógrafo
  et: maamõõtja, geodeet
  fi: maanmittari
  fr: géomètre, géomètre-expert
  ga: suirbhéir, suirbhéirí
  hr: geodet
  hu: földmérő, geodéta
  it: geometra
  lt: matininkas, geodezininkas
  lv: mērnieks, ģeodēzists
  mt: land surveyor, kejjiel tal-art
  nl: landmeter
  pl: geodeta, geodeci
  pt: topógrafo, topógrafos
  ro: topograf, cadastrist
  sk: geodet
  sl: geodet
  sv: lantmätare, mätningsingenjör
  see: surveying, geodetic network, survey marker

land cover:
  bg: земно покритие
  cs: krajinný pokryv, pokryv území
  da: arealdække
  de: Bodenbedeckung, Landbedeckung
  el: κάλυψη γης
  en: land cover
  es: cobertura del suelo, ocupación del suelo
  et: maakate
  fi: maanpeite
  fr: occupation du sol, couverture du sol
  ga: clúdach talún
  hr: pokrov zemljišta
  hu: felszínborítás, felszínborítottság
  it: copertura del suolo
  lt: žemės danga
  lv: zemes pārklājums, zemes segums
  mt: kopertura tal-art
  nl: bodembedekking, landbedekking
  pl: pokrycie terenu
  pt: ocupação do solo, COS, cobertura do solo
  ro: acoperirea terenului
  sk: krajinná pokrývka, pokrytie územia, krajinných pokrývok
  sl: pokrovnost tal
  sv: marktäcke
  see: land use, earth observation, CORINE, soil sealing, land take, landscape

CORINE:
  bg: CORINE
  cs: CORINE
  da: CORINE
  de: CORINE
  el: CORINE
  en: CORINE
  es: CORINE
  et: CORINE
  fi: CORINE
  fr: CORINE
  ga: CORINE
  hr: CORINE
  hu: CORINE
  it: CORINE
  lt: CORINE
  lv: CORINE
  mt: CORINE
  nl: CORINE
  pl: CORINE
  pt: CORINE
  ro: CORINE
  sk: CORINE
  sl: CORINE
  sv: CORINE
  see: land cover, soil sealing
  broader: land cover

land use:
  bg: земеползване, предназначение на земята
  cs: využití území, využití půdy, land use
  da: arealanvendelse, arealbrug
  de: Flächennutzung, Landnutzung, Bodennutzung
  el: χρήση γης, χρήσεις γης
  en: land use
  es: uso del suelo, usos del suelo
  et: maakasutus, maa sihtotstarve, maakasutused
  fi: maankäyttö
  fr: usage des sols, utilisation des terres, usage du sol
  ga: úsáid talún
  hr: korištenje zemljišta, namjena zemljišta, namjena površina
  hu: földhasználat, területhasználat, földhasználatok, területhasználatok
  it: uso del suolo, uso del territorio, destinazione d'uso
  lt: žemės naudojimas, žemėnauda, žemės paskirtis, žemės paskirčių
  lv: zemes izmantošana, zemes lietojums, zemes lietošanas mērķis
  mt: użu tal-art
  nl: bodemgebruik, landgebruik, grondgebruik, ruimtegebruik, ruimteboekhouding
  pl: użytkowanie terenu, użytkowanie gruntów, zagospodarowanie terenu
  pt: uso do solo, utilização do solo, uso da terra, usos do solo
  ro: utilizarea terenului, folosința terenului
  sk: využitie územia, využívanie pôdy
  sl: raba zemljišč, raba tal, dejanska raba
  sv: markanvändning
  see: land cover, zoning plan, spatial planning

urban planning:
  bg: градоустройство, градско планиране, устройство на територията, градоустройствен, урбанизъм
  cs: územní plánování, urbanismus
  da: byplanlægning, planlægning af byer, byplan
  de: Stadtplanung, Städtebau
  el: πολεοδομία, πολεοδομικός σχεδιασμός, αστικός σχεδιασμός, πολεοδόμηση, πολεοδομικός, χωροταξία πόλης
  en: urban planning, town planning, city planning
  es: urbanismo, planificación urbana, planeamiento urbanístico, urbanístico, plan urbanístico
  et: linnaplaneerimine, linnaehitus, linna planeerimine, linnaplaneerimise, linnaehitused
  fi: kaupunkisuunnittelu, yhdyskuntasuunnittelu, kaupunkirakentaminen, kaupunkirakentamisen
  fr: urbanisme, aménagement urbain, planification urbaine, urbanistique
  ga: pleanáil uirbeach, pleanáil baile
  hr: urbanizam, urbanističko planiranje, prostorno uređenje, urbanistički
  hu: várostervezés, urbanisztika, városrendezés, városépítés, urbanisztikai
  it: urbanistica, pianificazione urbana, pianificazione urbanistica
  lt: miestų planavimas, urbanistika, urbanistinis
  lv: pilsētplānošana, pilsētbūvniecība, pilsētas plānošana, urbānā plānošana
  mt: ippjanar urban
  nl: stedenbouw, stadsplanning, stedenbouwkundig
  pl: urbanistyka, planowanie miasta
  pt: urbanismo, planeamento urbano, urbanístico, planejamento urbano
  ro: urbanism, planificare urbană
  sk: urbanizmus, mestské plánovanie
  sl: urbanizem, urbanistično načrtovanje, mestno načrtovanje
  sv: stadsplanering, samhällsplanering, stadsbyggnad, stadsplan
  see: zoning plan, spatial planning, building permit, urban development, planning certificate, urban planner
  broader: spatial planning
  see cs: rozvoj obce
  see ga: pleanálaí baile
  see mt: ippjanar
  see pl: architektura miasta, planista, planiści
  see pt: planos urbanísticos
  see sk: územný rozvoj
  see sv: stadsbyggnadskontoret

urban development:
  bg: градско развитие
  cs: rozvoj města
  da: byudvikling, byudviklingsprojekt
  de: Stadtentwicklung
  el: αστική ανάπτυξη
  en: urban development
  es: desarrollo urbano
  et: linnaarendus
  fi: kaupunkikehitys, kaupunkikehityksen
  fr: développement urbain
  ga: forbairt uirbeach
  hr: urbani razvoj
  hu: városfejlesztés
  it: sviluppo urbano
  lt: miesto plėtra
  lv: pilsētattīstība
  mt: żvilupp urban
  nl: stadsontwikkeling
  pl: rozwój miasta
  pt: desenvolvimento urbano
  ro: dezvoltare urbană
  sk: rozvoj mesta
  sl: razvoj mesta
  sv: stadsutveckling
  see: urban planning, urban regeneration

zoning plan:
  bg: подробен устройствен план, ПУП, устройствен план
  cs: regulační plán
  da: lokalplan
  de: Bebauungsplan, Bauleitplan, B-Plan
  el: πολεοδομικό σχέδιο, ρυμοτομικό σχέδιο, σχέδιο πόλης, πολεοδομικά σχέδια
  en: zoning plan, development plan, local plan, zoning map
  es: zonificación, plan parcial, calificación urbanística, calificación del suelo, planeamiento
  et: detailplaneering, planeeringud
  fi: asemakaava, kaavoitus, kaava, kaavoituksen
  fr: plan local d'urbanisme, PLU, zonage d'urbanisme, zonage
  ga: plean forbartha, criosú, plean forbartha contae, pleananna forbartha, criosaithe
  hr: prostorni plan, urbanistički plan uređenja, detaljni plan uređenja, UPU
  hu: szabályozási terv, településrendezési terv, HÉSZ, helyi építési szabályzat, rendezési terv
  it: piano regolatore, piano urbanistico, PGT, PUG, zonizzazione, PUC, piano di governo del territorio
  lt: detalusis planas, detalieji planai
  lv: detālplānojums, zonējums
  mt: pjan lokali, żonazzjoni
  nl: bestemmingsplan, omgevingsplan, ruimtelijk uitvoeringsplan, bestemmingsplannen, RUP, BPA, bijzonder plan van aanleg
  pl: miejscowy plan zagospodarowania, plan miejscowy, MPZP, plan zagospodarowania, plan zagospodarowania przestrzennego
  pt: plano de pormenor, zonamento, planta de ordenamento, plano de urbanização
  ro: plan urbanistic zonal, PUZ, planuri urbanistice, zonare, PUD
  sk: územný plán
  sl: podrobni prostorski načrt, zazidalni načrt, prostorski načrt, OPPN
  sv: detaljplan, detaljplaner
  see: urban planning, land-use plan, land use, building permit, building regulations, building land, change of use
  broader: urban planning
  see bg: виза за проектиране
  see da: kommuneplanramme, zonestatus
  see de: Baugebiet
  see el: όροι δόμησης
  see en: building regulations plan
  see fi: kaavamuutos
  see hr: lokacijska informacija
  see sk: regulatívy
  see sl: lokacijska informacija
  see sv: planändring, planbesked

land-use plan:
  bg: общ устройствен план, ОУП
  cs: územní plán
  da: kommuneplan
  de: Flächennutzungsplan, Flächenwidmungsplan
  el: γενικό πολεοδομικό σχέδιο
  en: land-use plan
  es: plan general de ordenación urbana, PGOU, ?plan general, PGOM, plan general urbano
  et: üldplaneering
  fi: yleiskaava, osayleiskaava
  fr: plan d'occupation des sols, POS
  ga: plean úsáide talún
  hr: generalni urbanistički plan, GUP
  hu: településszerkezeti terv
  it: piano regolatore generale, PRG
  lt: bendrasis planas
  lv: teritorijas plānojums
  mt: pjan tal-użu tal-art
  nl: gewestplan
  pl: plan ogólny
  pt: plano diretor municipal, PDM
  ro: plan urbanistic general, PUG
  sk: územný plán obce
  sl: občinski prostorski načrt, OPN
  sv: översiktsplan
  see: zoning plan, master plan, land use
  broader: urban planning

spatial planning:
  bg: пространствено планиране, регионално планиране
  cs: prostorové plánování
  da: fysisk planlægning
  de: Raumordnung, Regionalplanung, Landesplanung, Raumplanung
  el: χωροταξία, χωροταξικός σχεδιασμός
  en: spatial planning, regional planning, land-use planning
  es: ordenación del territorio, planificación territorial, planeamiento territorial, ordenación territorial
  et: ruumiline planeerimine
  fi: aluesuunnittelu
  fr: aménagement du territoire, planification territoriale, aménagement régional
  ga: pleanáil spásúil, pleanáil réigiúnach
  hr: prostorno planiranje
  hu: területrendezés
  it: pianificazione territoriale, governo del territorio, pianificazione del territorio, assetto del territorio
  lt: teritorijų planavimas
  lv: telpiskā plānošana, teritorijas plānošana
  mt: ippjanar spazjali
  nl: ruimtelijke ordening, ruimtelijke planning
  pl: planowanie przestrzenne, zagospodarowanie przestrzenne
  pt: ordenamento do território, planeamento regional, ordenamento territorial, planejamento territorial
  ro: amenajarea teritoriului, planificare spațială
  sk: územné plánovanie, priestorové plánovanie
  sl: prostorsko načrtovanje, prostorsko planiranje
  sv: fysisk planering, regionplanering
  see: urban planning, region, regional development, regional plan, land use
  see cs: zásady územního rozvoje
  see el: χωροταξικό σχέδιο
  see fr: schéma régional
  see lt: TPDRIS

regional development:
  bg: регионално развитие
  cs: regionální rozvoj
  da: regional udvikling
  de: Regionalentwicklung
  el: περιφερειακή ανάπτυξη
  en: regional development
  es: desarrollo regional
  et: regionaalareng
  fi: aluekehitys, aluekehityksen
  fr: développement régional
  ga: forbairt réigiúnach
  hr: regionalni razvoj
  hu: regionális fejlesztés, területfejlesztés
  it: sviluppo regionale
  lt: regioninė plėtra
  lv: reģionālā attīstība
  mt: żvilupp reġjonali
  nl: regionale ontwikkeling
  pl: rozwój regionalny
  pt: desenvolvimento regional
  ro: dezvoltare regională
  sk: regionálny rozvoj
  sl: regionalni razvoj
  sv: regional utveckling
  see: spatial planning, region, regional plan

utility network:
  bg: подземни съоръжения, подземен кадастър, инженерни мрежи
  cs: inženýrské sítě, technická infrastruktura, technická mapa
  da: ledningsnet, ledningsejerregister, LER, ledningsejerregistre
  de: Leitungskataster, Leitungsauskunft, Versorgungsleitungen
  el: δίκτυα κοινής ωφέλειας, υπόγεια δίκτυα, δίκτυα ΟΚΩ
  en: utility network, underground utilities, pipelines and cables
  es: redes de servicios, servicios afectados, infraestructuras subterráneas, redes subterráneas, canalizaciones
  et: tehnovõrgud, maa-alused kommunikatsioonid
  fi: johtotiedot, johtokartta, kunnallistekniikka
  fr: réseaux enterrés, réseaux de canalisations
  ga: líonra fóntais, fóntais faoi thalamh
  hr: katastar infrastrukture, katastar vodova, podzemne instalacije
  hu: közmű, közművek, közműnyilvántartás, e-közmű, e-közművek
  it: sottoservizi, reti tecnologiche, catasto del sottosuolo, reti interrate, reti dei sottoservizi
  lt: inžineriniai tinklai, požeminės komunikacijos
  lv: inženierkomunikācijas, inženiertīkli, pazemes komunikācijas
  mt: servizzi taħt l-art, netwerk tal-utilitajiet
  nl: kabels en leidingen, KLIC, ondergrondse infrastructuur
  pl: uzbrojenie terenu, sieci uzbrojenia terenu, GESUT
  pt: infraestruturas subterrâneas, redes de infraestruturas, redes subterrâneas
  ro: rețele edilitare, rețele subterane, utilități subterane, conducte subterane
  sk: inžinierske siete, technická infraštruktúra
  sl: gospodarska javna infrastruktura, komunalni vodi, kataster infrastrukture, GJI, komunalna infrastruktura
  sv: ledningsnät, ledningskarta, ledningskollen
  see: water supply, electricity grid, pipe
  see fr: plan de récolement, DT-DICT
  see pt: tubagens
  see ro: aviz utilități

geology:
  bg: геология, геоложки
  cs: geologie, geologický
  da: geologi
  de: Geologie
  el: γεωλογία
  en: geology
  es: geología, geológico
  et: geoloogia
  fi: geologia
  fr: géologie
  ga: geolaíocht, geolaíochta
  hr: geologija
  hu: földtan, geológia
  it: geologia
  lt: geologija
  lv: ģeoloģija
  mt: ġeoloġija
  nl: geologie
  pl: geologia, geologiczny
  pt: geologia
  ro: geologie
  sk: geológia, geológií
  sl: geologija
  sv: geologi
  see: geological map, borehole, rock, soil, mining, groundwater, geologist, subsoil
  see bg: скали
  see fr: BRGM
  see lt: geologiniai tyrimai
  see lv: ģeoloģiskā izpēte

geologist:
  bg: геолог
  cs: geolog
  da: geolog
  de: Geologe
  el: γεωλόγος
  en: geologist
  es: geólogo
  et: geoloog
  fi: geologi
  fr: géologue
  ga: geolaí
  hr: geolog, geolozi
  hu: geológus
  it: geologo
  lt: geologas
  lv: ģeologs
  mt: ġeologu
  nl: geoloog
  pl: geolog
  pt: geólogo
  ro: geolog
  sk: geológ
  sl: geolog
  sv: geolog
  see: geology, geological map, borehole, rock

mountain:
  bg: планина, планини, планински
  cs: hora, hory, pohoří, horský
  da: bjerg, bjerge, bjergkæde
  de: Berg, Berge, Gebirge
  el: βουνό, βουνά, ?όρος, οροσειρά
  en: mountain, mountains, mountain range
  es: montaña, montañas, ?sierra, cordillera
  et: mägi, mäed, mäestik, mägine
  fi: vuori, vuoristo, tunturi, vuoret
  fr: montagne, montagnes, massif
  ga: sliabh, sléibhte, sléibhe
  hr: planina, planine, gora, planinski
  hu: hegy, hegység
  it: montagna, montagne, monti
  lt: kalnas, kalnai, kalnynas
  lv: kalns, kalni, kalnu grēda
  mt: muntanja, muntanji
  nl: berg, ?bergen, gebergte
  pl: góra, góry, górski
  pt: montanha, montanhas, serra, cordilheira, monte
  ro: munte, munți, montan
  sk: hora, hory, pohorie, vrch, horský
  sl: gora, gore, gorovje
  sv: berg, fjäll, bergskedja
  see: elevation, mountain peak, hill, Alps, hiking, winter sports, mountain hut, Pyrenees
  see bg: Витоша, Стара планина
  see cs: Krkonoše
  see hr: Velebit
  see pl: Tatry
  see sk: Tatry
  see sl: Triglav, planina

river:
  bg: река, реки, речен
  cs: řeka, řeky, říční
  da: ?å, flod, åer
  de: Fluss, Flüsse
  el: ποταμός, ποτάμι
  en: river, rivers
  es: río, ríos, fluvial
  et: jõgi, jõed
  fi: joki, joet, jokien, joen
  fr: rivière, fleuve
  ga: abhainn, aibhneacha, aibhne, abhann
  hr: rijeka, rijeke, riječni
  hu: folyó
  it: fiume, fiumi, fiumi e torrenti
  lt: upė, upės
  lv: upe, upes, upju
  mt: xmara, xmajjar
  nl: rivier, rivieren
  pl: rzeka, rzeki
  pt: rio, rios
  ro: râu, râuri, râul, fluviu
  sk: rieka, rieky, riečny
  sl: reka, reke, rečni
  sv: älv, flod, ?å
  see: watercourse, brook, catchment, water level, lake, flood, Danube, hydrography
  broader: water body
  see bg: Марица
  see cs: Vltava
  see hr: Sava
  see hu: Tisza
  see mt: wied, widien, fluss tal-ilma
  see pl: Odra rzeka
  see sl: Sava

lake:
  bg: езеро, езера, езерен, езерни
  cs: jezero, jezera
  da: ?sø, søer, søerne, indsø
  de: ?See, ?Seen
  el: λίμνη, λίμνες
  en: lake, lakes
  es: lago, lagos, lacustre
  et: järv, järved
  fi: järvi, järvet
  fr: lac, lacs, plan d'eau
  ga: loch, lochanna, locha
  hr: jezero, jezera, jezerski
  hu: ?tó, tavak
  it: lago, laghi, lacustre, specchio d'acqua
  lt: ežeras, ežerai
  lv: ezers, ezeri
  mt: lag, lagi
  nl: ?meer, ?meren, ?plas, meertje, plassen
  pl: jezioro, jeziora, jeziorny
  pt: lago, lagos, lagoa
  ro: lac, lacuri
  sk: jazero, jazerá, jazier, pleso, plies
  sl: jezero, jezera, jezerski
  sv: sjö, sjöar, insjö
  see: river, pond, water body, bathing place, water quality, hydrography
  broader: water body
  see da: skovsø
  see de: Stillgewässer
  see es: laguna
  see hu: Balaton, állóvíz
  see mt: għadira, għadajjar tal-ilma
  see pl: zbiornik wodny, Mazury
  see pt: espelho de água
  see sl: Blejsko jezero
  see sv: Vänern, Mälaren

sea:
  bg: море, морета, океан, морски
  cs: moře, oceán, mořský
  da: hav, havet, verdenshav, oceaner
  de: Meer, Ozean
  el: θάλασσα, ωκεανός, θαλάσσιος, πέλαγος
  en: sea, ocean, marine
  es: mar, océano, marino, marítimo
  et: meri, ookean, mereala
  fi: meri, valtameri, merialue, meret
  fr: mer, océan, maritime
  ga: farraige, muir, aigéan, farraigí, mara
  hr: more, ocean, morski
  hu: tenger, óceán, óceánok
  it: mare, oceano, marino, oceani
  lt: jūra, vandenynas
  lv: jūra, okeāns
  mt: baħar, oċean, ibħra
  nl: zee, oceaan, oceanen
  pl: morze, ocean, morski, morskiego
  pt: mar, oceano, marinho, marítimo
  ro: ?mare, ocean, marin
  sk: more, oceán, morský
  sl: morje, ocean, morski
  sv: hav, havsområde
  see: marine environment, coast, maritime transport, Baltic Sea, North Sea, Black Sea, Adriatic
  see sv: Västerhavet

coast:
  bg: крайбрежие, бряг, брегова линия, морски бряг, морско крайбрежие
  cs: pobřeží, pobřežní čára, mořský břeh
  da: kyst, kystlinje, kystområde, strandlinje
  de: Küste, Küstenlinie, Meeresküste
  el: ακτή, ακτογραμμή, αιγιαλός, παράκτιος
  en: coast, coastline, shore, coastal, seaside, shoreline
  es: costa, litoral, línea de costa, costero, costas, borde costero
  et: rannik, rannajoon, rannikuala, kaldajoon
  fi: rannikko, rantaviiva
  fr: littoral, trait de côte, côtes, côtier, côtière
  ga: cósta, imeallbhord, cladach, cóstaí, cois farraige
  hr: obala, obalna crta, priobalje, obalni, morska obala
  hu: tengerpart, partvonal, partok, tengerpartok
  it: costa, litorale, linea di costa, coste, costiero, litoranea
  lt: pakrantė, kranto linija, pajūris, krantas, pakrančių
  lv: piekraste, krasts, krasta līnija, jūrmala, piekrasšu
  mt: kosta, xatt, xtut, kostali, xtajtiet
  nl: kust, kustlijn, kustgebied
  pl: wybrzeże, linia brzegowa, brzeg morza, nadmorski, nadmorskiego
  pt: costa, litoral, linha de costa, orla costeira, costeiro, litorais, orla marítima
  ro: coastă, litoral, linia țărmului, țărm
  sk: pobrežie, morské pobrežie
  sl: obala, obalna črta, obalni, morska obala
  sv: kust, kustlinje, strandlinje, kustområde
  see: sea, bathing place, coastal erosion, river bank
  see et: kallas
  see pl: brzeg
  see ro: faleză
  see sk: breh
  see sl: obrežje
  see sv: skärgårdskust

island:
  bg: остров, острови
  cs: ostrov, ostrovy
  da: ø, øer
  de: Insel, Inseln
  el: νησί, νησιά, νησιωτικός
  en: island, islands, isle
  es: isla, islas, insular, islote, insulares
  et: saar, saared
  fi: saari
  fr: île, îles, insulaire
  ga: oileán, oileáin, oileánda
  hr: otok, otoci, otočni
  hu: sziget, szigetek
  it: isola, isole, insulare, isolotto
  lt: sala, salos
  lv: sala, salas
  mt: gżira, gżejjer
  nl: eiland, eilanden
  pl: wyspa, wyspy
  pt: ilha, ilhas, ilhéu
  ro: insulă, insule, insular
  sk: ostrov, ostrovy
  sl: otok, otoki
  sv: ö, öar
  see: coast, sea, archipelago, peninsula
  see et: Saaremaa, Hiiumaa
  see mt: Għawdex, Kemmuna, Għawdxi
  see pt: Açores
  see sk: ostrovy a polostrovy

seabed:
  bg: морско дъно
  cs: mořské dno
  da: havbund
  de: Meeresboden
  el: βυθός
  en: seabed
  es: fondo marino
  et: merepõhi
  fi: merenpohja
  fr: fond marin
  ga: grinneall na farraige
  hr: morsko dno
  hu: tengerfenék
  it: fondale marino
  lt: jūros dugnas
  lv: jūras dibens
  mt: qiegħ il-baħar
  nl: zeebodem
  pl: dno morskie
  pt: fundo do mar
  ro: fundul mării
  sk: morské dno
  sl: morsko dno
  sv: havsbotten
  see: sea, bathymetry, nautical chart, elevation

landscape:
  bg: ландшафт, пейзаж
  cs: krajina, krajinný ráz
  da: landskab, landskabskarakter
  de: Landschaft
  el: τοπίο
  en: landscape, landscape character
  es: paisaje, unidades de paisaje, paisajístico
  et: maastik
  fi: maisema, maisema-alue
  fr: paysage
  ga: tírdhreach
  hr: krajolik, krajobraz
  hu: táj
  it: paesaggio, paesaggistico
  lt: kraštovaizdis, peizažas, kraštovaizdžio
  lv: ainava
  mt: pajsaġġ
  nl: landschap, landschapstype
  pl: krajobraz
  pt: paisagem, unidades de paisagem, paisagens, paisagístico
  ro: peisaj
  sk: krajinný obraz, krajinná štruktúra, krajinný ráz
  sl: krajina
  sv: landskapsbild, landskapstyp
  see: nature, land cover, cultural landscape, landscape plan
  see el: θέα
  see et: maastikukaitse
  see fr: atlas des paysages
  see hu: tájvédelem, tájvédelmi
  see it: vincolo paesaggistico
  see lv: ainavu aizsardzība
  see pl: audyt krajobrazowy
  see pt: arquitetura paisagista
  see ro: peisagistică

building land:
  bg: терен за застрояване, урегулиран поземлен имот, парцел за строеж, УПИ за строеж
  cs: stavební pozemek, rozvojové plochy, stavební parcela, pozemek na stavbu
  da: byggegrund, byggegrunde, parcelhusgrund
  de: Baugrundstück, Bauplatz, Bauland
  el: οικοδομήσιμη γη, οικόπεδο προς δόμηση, άρτιο και οικοδομήσιμο
  en: building land, development site, building plot
  es: suelo edificable, ?solar, terreno urbano, ?solares, parcela urbana
  et: elamukrunt, hoonestatav maa, arendusala, elamumaa, krundid ehituseks, elamukrundi
  fi: rakennuspaikka, tonttivaranto, omakotitontti, rakennustontti
  fr: terrain à bâtir, foncier disponible, terrain constructible, terrain viabilisé, zone constructible
  ga: talamh tógála, láithreán tógála tí, suíomh tógála
  hr: građevinsko zemljište, građevinska čestica, građevinska parcela
  hu: építési telek, építési telkek, építkezési telek
  it: area edificabile, lotto edificabile, terreno edificabile
  lt: statybos sklypas, sklypas statybai
  lv: apbūves gabals, apbūves zeme, zeme apbūvei, apbūves zemju
  mt: art għall-iżvilupp, sit għall-bini, art għall-bini, plot għall-bini
  nl: bouwkavel, bouwgrond, bouwperceel, bouwterrein
  pl: działka budowlana, tereny inwestycyjne, działka pod budowę, działek budowlanych
  pt: terreno para construção, solo urbanizável, terreno urbano, lote de construção
  ro: teren construibil, teren de construcții, teren intravilan, intravilan
  sk: stavebný pozemok, rozvojové územie, stavebná parcela, stavebné pozemky, stavebných parciel
  sl: zazidljivo zemljišče, stavbno zemljišče, gradbena parcela, zazidljiva parcela
  sv: tomtmark, byggklar mark, byggtomt, villatomt, lediga tomter, byggnadstomt
  see: land parcel, zoning plan, undeveloped land, brownfield, industrial estate, land for sale
  see da: erhvervsgrunde, byggemodning
  see de: Baulücke
  see es: suelo industrial
  see fi: tonttihaku
  see lt: laisvas sklypas, apleista teritorija
  see nl: bedrijfskavel
  see sv: ledig industrimark

land for sale:
  bg: парцел за продажба
  cs: parcela na prodej
  da: grund til salg
  de: Grundstück zu verkaufen
  el: πωλείται οικόπεδο
  en: land for sale, plots for sale
  es: terreno en venta
  et: krunt müügiks
  fi: myytävät tontit, tontteja myynnissä
  fr: terrain à vendre
  ga: talamh ar díol
  hr: zemljište na prodaju
  hu: eladó telek
  it: terreno in vendita
  lt: parduodamas sklypas
  lv: zeme pārdošanā
  mt: art għall-bejgħ
  nl: kavel kopen
  pl: działka na sprzedaż
  pt: terreno à venda
  ro: teren de vânzare, terenuri de vânzare
  sk: pozemok na predaj
  sl: parcela na prodaj
  sv: tomt till salu
  see: building land, land sale, brownfield, undeveloped land

urban regeneration:
  bg: градско обновяване, саниране на квартали
  cs: regenerace města, revitalizace sídlišť
  da: byfornyelse, områdefornyelse
  de: Stadterneuerung, Stadtsanierung, Sanierungsgebiet, Städtebauförderung
  el: αστική ανάπλαση, ανάπλαση
  en: urban regeneration, urban renewal, redevelopment
  es: regeneración urbana, rehabilitación urbana, renovación urbana, rehabilitación de barrios, regeneración de barrios
  et: linnaruumi uuendamine, linnauuendus, linnauuendused
  fi: kaupunkiuudistus, lähiöiden kehittäminen, kaupunkiuudistuksen
  fr: rénovation urbaine, renouvellement urbain
  ga: athghiniúint uirbeach, athnuachan uirbeach
  hr: urbana obnova, urbana regeneracija
  hu: városrehabilitáció, városmegújítás
  it: rigenerazione urbana, riqualificazione urbana, recupero urbano
  lt: miesto atnaujinimas, kvartalinė renovacija
  lv: pilsētas atjaunošana, revitalizācija, degradēto teritoriju atjaunošana
  mt: riġenerazzjoni urbana
  nl: stadsvernieuwing, herontwikkeling, wijkaanpak
  pl: rewitalizacja, odnowa miast, obszar rewitalizacji
  pt: reabilitação urbana, regeneração urbana, área de reabilitação urbana, ARU, reabilitar o centro, renovação urbana
  ro: regenerare urbană, reabilitare urbană, reabilitarea centrului vechi
  sk: obnova mesta, revitalizácia sídlisk
  sl: urbana prenova, prenova mesta
  sv: stadsförnyelse, områdesutveckling
  see: urban planning, renovation, eco-district, densification, deprived neighbourhood
  broader: urban development
  see fr: politique de la ville, ANRU
  see it: riqualificare

border region:
  bg: граничен регион
  cs: příhraniční oblast
  da: grænseregion
  de: Grenzraum, Grenzregion
  el: παραμεθόρια περιοχή
  en: border area, border region
  es: zona fronteriza, región fronteriza
  et: piiriala
  fi: raja-alue, rajaseutu, rajaseudun
  fr: région frontalière
  ga: réigiún teorann
  hr: pogranično područje
  hu: határ menti térség
  it: regione di confine
  lt: pasienio regionas
  lv: pierobeža
  mt: reġjun tal-fruntiera
  nl: grensstreek, grensregio
  pl: region przygraniczny
  pt: região fronteiriça
  ro: regiune de frontieră
  sk: prihraničná oblasť
  sl: obmejno območje
  sv: gränstrakt, gränsregion
  see: boundary, region, cross-border cooperation, cross-border, Interreg, cross-border worker
  see cs: euroregion
  see de: Euregio
  see fr: frontalier
  see pl: euroregion
  see sk: euroregión

cross-border cooperation:
  bg: трансгранично сътрудничество
  cs: přeshraniční spolupráce
  da: grænseoverskridende samarbejde
  de: grenzüberschreitende Zusammenarbeit
  el: διασυνοριακή συνεργασία
  en: cross-border cooperation
  es: cooperación transfronteriza
  et: piiriülene koostöö
  fi: rajat ylittävä yhteistyö
  fr: coopération transfrontalière
  ga: comhar trasteorann
  hr: prekogranična suradnja
  hu: határon átnyúló együttműködés
  it: cooperazione transfrontaliera
  lt: tarpvalstybinis bendradarbiavimas
  lv: pārrobežu sadarbība
  mt: kooperazzjoni transkonfinali
  nl: grensoverschrijdende samenwerking
  pl: współpraca transgraniczna
  pt: cooperação transfronteiriça
  ro: cooperare transfrontalieră
  sk: cezhraničná spolupráca
  sl: čezmejno sodelovanje
  sv: gränsöverskridande samarbete
  see: border region, Interreg, cross-border

mapping agency:
  bg: агенция по геодезия, картография и кадастър, АГКК
  cs: zeměměřický úřad, ČÚZK
  da: Klimadatastyrelsen, Geodatastyrelsen
  de: Landesvermessungsamt, BKG, Landesvermessung
  el: Ελληνικό Κτηματολόγιο, Γεωγραφική Υπηρεσία Στρατού, ΓΥΣ
  en: mapping agency, Ordnance Survey, national mapping
  es: Instituto Geográfico Nacional, IGN, instituto cartográfico
  et: Maa-amet, Maa- ja Ruumiamet
  fi: Maanmittauslaitos, MML
  fr: Institut géographique national, IGN, agence cartographique
  ga: Tailte Éireann, Suirbhéireacht Ordanáis
  hr: Državna geodetska uprava, DGU
  hu: Lechner Tudásközpont, térképészeti hatóság
  it: Istituto Geografico Militare, IGM
  lt: Nacionalinė žemės tarnyba, geodezijos tarnyba, NŽT
  lv: Latvijas Ģeotelpiskās informācijas aģentūra, LĢIA, Valsts zemes dienests
  mt: aġenzija tal-immappjar
  nl: Topografische Dienst, Nationaal Geografisch Instituut
  pl: Główny Urząd Geodezji i Kartografii, GUGiK
  pt: Direção-Geral do Território, DGT
  ro: Agenția Națională de Cadastru, ANCPI
  sk: Úrad geodézie, GKÚ, ÚGKK
  sl: Geodetska uprava, GURS
  sv: Lantmäteriet
  see: map, surveying, cadastre
  see da: Kortforsyningen
  see mt: Planning Authority mapserver
  see nl: PDOK

raster data:
  bg: растерни данни
  cs: rastrová data
  da: rasterdata
  de: Rasterdaten, Rasterkarte
  el: δεδομένα ράστερ, ψηφιδωτά δεδομένα
  en: raster data, gridded data
  es: datos ráster, datos en malla
  et: rasterandmed
  fi: rasteriaineisto, rasteridata
  fr: données raster, données maillées
  ga: sonraí rastair
  hr: rasterski podaci
  hu: raszteres adatok
  it: dati raster
  lt: rastriniai duomenys
  lv: rastra dati
  mt: data raster
  nl: rasterdata, rastergegevens
  pl: dane rastrowe
  pt: dados matriciais, dados raster
  ro: date raster
  sk: rastrové údaje
  sl: rastrski podatki
  sv: rasterdata
  see: geodata, aerial photo, satellite image, GeoTIFF, vector data
  broader: geodata
  see en: coverage

GeoTIFF:
  bg: GeoTIFF
  cs: GeoTIFF
  da: GeoTIFF
  de: GeoTIFF
  el: GeoTIFF
  en: GeoTIFF
  es: GeoTIFF
  et: GeoTIFF
  fi: GeoTIFF
  fr: GeoTIFF
  ga: GeoTIFF
  hr: GeoTIFF
  hu: GeoTIFF
  it: GeoTIFF
  lt: GeoTIFF
  lv: GeoTIFF
  mt: GeoTIFF
  nl: GeoTIFF
  pl: GeoTIFF
  pt: GeoTIFF
  ro: GeoTIFF
  sk: GeoTIFF
  sl: GeoTIFF
  sv: GeoTIFF
  see: raster data, image file
  broader: raster data

statistical grid:
  bg: статистическа мрежа, гридова мрежа
  cs: statistická mřížka, kilometrová síť, statistických mřížek
  da: kvadratnet, kvadratnetsstatistik
  de: Gitterzellen, statistisches Raster, Zensusgitter
  el: στατιστικός κάνναβος, πλέγμα 1 km
  en: statistical grid, population grid, grid cells
  es: malla estadística, cuadrícula de población
  et: statistiline ruutvõrk, ruudustik
  fi: ruututietokanta, väestöruudut, tilastoruudukko
  fr: données carroyées, carroyage, carreaux de population
  ga: eangach staidrimh, eangach daonra
  hr: statistička mreža, popisna mreža
  hu: statisztikai rács, népességrács
  it: griglia statistica, griglia di popolazione
  lt: statistinis tinklelis, gardelės
  lv: statistiskais režģis, iedzīvotāju režģis
  mt: grilja statistika
  nl: vierkantstatistiek, rasterstatistiek
  pl: siatka kilometrowa, siatka statystyczna, siatek kilometrowych, siatek statystycznych
  pt: grelha estatística, malha populacional
  ro: grilă statistică, grilă de populație
  sk: štatistická mriežka, kilometrová sieť, štatistických mriežok
  sl: statistična mreža, hierarhična prostorska mreža
  sv: statistikrutor, rutnät, befolkningsrutor
  see: population density, regional statistics, population grid

ground motion:
  bg: движение на земната повърхност
  cs: pohyby zemského povrchu
  da: jordbevægelse
  de: Bodenbewegung
  el: εδαφικές μετακινήσεις
  en: ground motion
  es: movimiento del terreno
  et: maapinna liikumine
  fi: maanpinnan liike
  fr: mouvement de terrain
  ga: gluaiseacht talún
  hr: pomicanje tla
  hu: felszínmozgás
  it: movimenti del suolo
  lt: žemės paviršiaus judesiai
  lv: zemes virsmas kustības
  mt: ċaqliq tal-art
  nl: bodembeweging
  pl: ruchy powierzchni terenu
  pt: movimentos do terreno
  ro: mișcări ale terenului
  sk: pohyby zemského povrchu
  sl: premiki tal
  sv: markrörelser
  see: landslide, earthquake, earth observation, land subsidence, InSAR, sinkhole
  see cs: poddolované území
  see fi: maannousu
  see fr: retrait-gonflement des argiles, retrait-gonflement, fissures maison, cavités souterraines
  see it: sinkhole
  see pl: szkody górnicze
  see sv: landhöjning

InSAR:
  bg: InSAR
  cs: InSAR
  da: InSAR
  de: InSAR
  el: InSAR
  en: InSAR
  es: InSAR
  et: InSAR
  fi: InSAR
  fr: InSAR
  ga: InSAR
  hr: InSAR
  hu: InSAR
  it: InSAR
  lt: InSAR
  lv: InSAR
  mt: InSAR
  nl: InSAR
  pl: InSAR
  pt: InSAR
  ro: InSAR
  sk: InSAR
  sl: InSAR
  sv: InSAR
  see: ground motion, remote sensing, land subsidence
  broader: remote sensing

land subsidence:
  bg: слягане на терена
  cs: sedání terénu
  da: landsænkning
  de: Bodensenkung, Bergsenkung
  el: καθίζηση εδάφους
  en: land subsidence
  es: subsidencia, hundimiento, hundimientos del terreno
  et: maapinna vajumine
  fi: maanpainuma
  fr: affaissement du sol, subsidence
  ga: turnamh talún
  hr: slijeganje tla
  hu: talajsüllyedés
  it: subsidenza, cedimento del terreno, sprofondamento
  lt: grunto sėdimas
  lv: grunts sēšanās
  mt: subsidenza
  nl: bodemdaling
  pl: osiadanie terenu
  pt: subsidência, abatimento de terras, afundamento do solo
  ro: tasarea terenului, subsidență
  sk: poklesy terénu
  sl: pogrezanje tal
  sv: marksättningar
  see: ground motion, sinkhole, InSAR
  broader: ground motion

emergency mapping:
  bg: картографиране при бедствия
  cs: krizové mapování
  da: kriseskortlægning
  de: Krisenkartierung
  el: χαρτογράφηση έκτακτης ανάγκης
  en: emergency mapping, rapid mapping
  es: cartografía de emergencias
  et: kriisikaardistamine, kriisikaardistamise
  fi: kriisikartoitus, kriisikartoituksen
  fr: cartographie d'urgence
  ga: mapáil éigeandála
  hr: krizno kartiranje
  hu: katasztrófatérképezés
  it: mappatura di emergenza
  lt: ekstremaliųjų situacijų kartografavimas
  lv: ārkārtas kartēšana
  mt: immappjar ta' emerġenza
  nl: noodkartering
  pl: kartowanie kryzysowe
  pt: cartografia de emergência
  ro: cartografiere de urgență
  sk: krízové mapovanie
  sl: krizno kartiranje
  sv: kriskartering
  see: civil protection, hazard map, map, flood, flood risk
  see sv: räddningskarta

location-based service:
  bg: услуги по местоположение
  cs: služby založené na poloze
  da: lokationsbaserede tjenester
  de: standortbezogene Dienste
  el: υπηρεσίες βάσει τοποθεσίας
  en: location-based service
  es: servicios basados en la localización
  et: asukohapõhised teenused
  fi: sijaintipohjaiset palvelut
  fr: services de géolocalisation
  ga: seirbhísí suímh
  hr: lokacijske usluge
  hu: helyalapú szolgáltatás
  it: servizi basati sulla posizione
  lt: vietos nustatymo paslaugos
  lv: atrašanās vietas pakalpojumi
  mt: servizzi bbażati fuq il-post
  nl: locatiegebonden diensten
  pl: usługi lokalizacyjne
  pt: serviços baseados na localização
  ro: servicii bazate pe locație
  sk: lokalizačné služby, lokalizačných služieb
  sl: lokacijske storitve
  sv: platsbaserade tjänster
  see: place, satellite navigation, geolocation, geofencing
  see bg: местоположение на устройство
  see el: τοποθεσία χρήστη
  see en: locate
  see es: ubicación en tiempo real
  see it: localizzazione
  see pt: localizar, localização em tempo real
  see ro: localizare, localizare telefon

geolocation:
  bg: геолокация
  cs: geolokace
  da: geolokation
  de: Geolokalisierung
  el: γεωεντοπισμός
  en: geolocation
  es: geolocalización, geolocalizar, localización móvil
  et: geolokatsioon
  fi: geopaikannus, geopaikannuksen
  fr: géolocalisation
  ga: geosuíomh, geosuímh, geosuíomhanna
  hr: geolokacija
  hu: geolokáció
  it: geolocalizzazione, posizione GPS
  lt: geolokacija
  lv: ģeolokācija
  mt: ġeolokazzjoni
  nl: geolocatie
  pl: geolokalizacja
  pt: geolocalização
  ro: geolocalizare
  sk: geolokácia
  sl: geolokacija
  sv: geolokalisering
  see: location-based service, positioning, place, geofencing
  broader: positioning

geofencing:
  bg: geofencing
  cs: geofencing
  da: geofencing
  de: Geofencing
  el: geofencing
  en: geofencing
  es: geovallado, geofencing
  et: geofencing
  fi: geoaitaus, geoaitauksen
  fr: géorepérage, geofencing
  ga: geofencing
  hr: geofencing
  hu: geofencing
  it: geofencing
  lt: geofencing
  lv: geofencing
  mt: geofencing
  nl: geofencing
  pl: geofencing
  pt: geofencing
  ro: geofencing
  sk: geofencing
  sl: geofencing
  sv: geofencing
  see: location-based service, geolocation
  broader: location-based service

OpenStreetMap:
  bg: OpenStreetMap, OSM
  cs: OpenStreetMap, OSM
  da: OpenStreetMap, OSM
  de: OpenStreetMap, OSM
  el: OpenStreetMap, OSM
  en: OpenStreetMap, OSM
  es: OpenStreetMap, OSM
  et: OpenStreetMap, OSM
  fi: OpenStreetMap, OSM
  fr: OpenStreetMap, OSM
  ga: OpenStreetMap, OSM
  hr: OpenStreetMap, OSM
  hu: OpenStreetMap, OSM
  it: OpenStreetMap, OSM
  lt: OpenStreetMap, OSM
  lv: OpenStreetMap, OSM
  mt: OpenStreetMap, OSM
  nl: OpenStreetMap, OSM
  pl: OpenStreetMap, OSM
  pt: OpenStreetMap, OSM
  ro: OpenStreetMap, OSM
  sk: OpenStreetMap, OSM
  sl: OpenStreetMap, OSM
  sv: OpenStreetMap, OSM
  see: map, base map
  broader: base map

time zone:
  bg: часова зона
  cs: časové pásmo
  da: tidszone
  de: Zeitzone
  el: ζώνη ώρας
  en: time zone
  es: zona horaria, huso horario
  et: ajavöönd
  fi: aikavyöhyke
  fr: fuseau horaire
  ga: crios ama
  hr: vremenska zona
  hu: időzóna, időzónák
  it: fuso orario
  lt: laiko juosta, laiko zona
  lv: laika josla
  mt: żona tal-ħin
  nl: tijdzone
  pl: strefa czasowa
  pt: fuso horário
  ro: fus orar, fusuri orare
  sk: časové pásmo
  sl: časovni pas
  sv: tidszon
  see: calendar, daylight saving time
  see bg: зимно часово време
  see cs: zimní čas
  see da: vintertid, klokkeslæt
  see de: Uhrzeit
  see el: ώρα Ελλάδας, χειμερινή ώρα
  see en: time difference
  see es: horario de invierno, diferencia horaria
  see et: kellaaeg, talveaeg, talveaja
  see fi: talviaika, kellonaika, talviajan
  see fr: décalage horaire, heure d'hiver
  see hr: zimsko vrijeme, vremenska razlika
  see hu: téli időszámítás, pontos idő
  see it: ora solare
  see lt: žiemos laikas
  see lv: ziemas laiks, pulksteņa laiks
  see nl: wintertijd
  see pt: hora de inverno, diferença horária
  see ro: ora de iarnă, diferență de fus orar
  see sk: zimný čas
  see sl: zimski čas
  see sv: vintertid, klockslag

daylight saving time:
  bg: лятно часово време, смяна на времето
  cs: letní čas, změna času
  da: sommertid, stille uret
  de: Sommerzeit, Zeitumstellung
  el: θερινή ώρα
  en: daylight saving time, summer time
  es: horario de verano, cambio de hora
  et: suveaeg, suveaja
  fi: kesäaika, kesäajan, kellojen siirto
  fr: heure d'été, changement d'heure
  ga: am samhraidh
  hr: ljetno računanje vremena, pomicanje sata
  hu: nyári időszámítás, óraátállítás
  it: ora legale, cambio dell'ora
  lt: vasaros laikas
  lv: vasaras laiks
  mt: ħin tas-sajf
  nl: zomertijd, klok verzetten
  pl: czas letni, zmiana czasu
  pt: hora de verão, mudança da hora
  ro: ora de vară, schimbarea orei
  sk: letný čas, zmena času
  sl: poletni čas, premik ure
  sv: sommartid, ställa om klockan
  see: time zone

Germany:
  bg: Германия, ФРГ
  cs: Německo, SRN
  da: Tyskland
  de: Deutschland, Bundesrepublik, BRD
  el: Γερμανία
  en: Germany, Federal Republic of Germany
  es: Alemania, República Federal Alemana
  et: Saksamaa, Saksa
  fi: Saksa
  fr: Allemagne, RFA
  ga: an Ghearmáin, Gearmáin
  hr: Njemačka
  hu: Németország
  it: Germania, Repubblica Federale Tedesca
  lt: Vokietija
  lv: Vācija
  mt: Ġermanja
  nl: Duitsland
  pl: Niemcy, RFN, Niemiec, Niemczech
  pt: Alemanha, República Federal Alemã
  ro: Germania, german
  sk: Nemecko, NSR
  sl: Nemčija
  sv: Tyskland
  see: country, Europe
  see el: γερμανικές εταιρείες
  see lt: vokiečių
  see ro: germani, nemți

Austria:
  bg: Австрия
  cs: Rakousko
  da: Østrig
  de: Österreich
  el: Αυστρία
  en: Austria
  es: Austria
  et: Austria
  fi: Itävalta
  fr: Autriche, autrichien
  ga: an Ostair, Ostair
  hr: Austrija
  hu: Ausztria, osztrák
  it: Austria
  lt: Austrija
  lv: Austrija
  mt: Awstrija
  nl: Oostenrijk
  pl: Austria
  pt: Áustria
  ro: Austria, austriac
  sk: Rakúsko
  sl: Avstrija
  sv: Österrike
  see: country, Europe

Switzerland:
  bg: Швейцария
  cs: Švýcarsko
  da: Schweiz
  de: Schweiz, schweizerisch, Eidgenossenschaft
  el: Ελβετία
  en: Switzerland
  es: Suiza, Confederación Suiza
  et: Šveits
  fi: Sveitsi
  fr: Suisse, helvétique, confédération helvétique
  ga: an Eilvéis, Eilvéis, an Eilbhéis
  hr: Švicarska
  hu: Svájc
  it: Svizzera, Confederazione elvetica
  lt: Šveicarija
  lv: Šveice
  mt: Żvizzera
  nl: Zwitserland
  pl: Szwajcaria
  pt: Suíça
  ro: Elveția
  sk: Švajčiarsko
  sl: Švica
  sv: Schweiz
  see: country, Europe, Zurich, Geneva
  see fr: suisse romande
  see it: Ticino

France:
  bg: Франция
  cs: Francie
  da: Frankrig
  de: Frankreich
  el: Γαλλία
  en: France
  es: Francia
  et: Prantsusmaa
  fi: Ranska
  fr: France, française, Hexagone
  ga: an Fhrainc, Frainc
  hr: Francuska
  hu: Franciaország
  it: Francia
  lt: Prancūzija
  lv: Francija
  mt: Franza
  nl: Frankrijk
  pl: Francja
  pt: França
  ro: Franța, francez
  sk: Francúzsko
  sl: Francija
  sv: Frankrike
  see: country, Europe
  see fr: métropole et outre-mer

Italy:
  bg: Италия
  cs: Itálie
  da: Italien
  de: Italien
  el: Ιταλία
  en: Italy
  es: Italia
  et: Itaalia
  fi: Italia
  fr: Italie
  ga: an Iodáil, Iodáil
  hr: Italija
  hu: Olaszország
  it: Italia, Repubblica italiana
  lt: Italija
  lv: Itālija
  mt: Italja
  nl: Italië
  pl: Włochy
  pt: Itália
  ro: Italia
  sk: Taliansko
  sl: Italija
  sv: Italien
  see: country, Europe

Spain:
  bg: Испания
  cs: Španělsko
  da: Spanien
  de: Spanien
  el: Ισπανία
  en: Spain
  es: España, Estado español
  et: Hispaania
  fi: Espanja
  fr: Espagne
  ga: an Spáinn, Spáinn
  hr: Španjolska
  hu: Spanyolország
  it: Spagna
  lt: Ispanija
  lv: Spānija
  mt: Spanja
  nl: Spanje
  pl: Hiszpania
  pt: Espanha
  ro: Spania
  sk: Španielsko
  sl: Španija
  sv: Spanien
  see: country, Europe
  see pt: espanhóis

Portugal:
  bg: Португалия
  cs: Portugalsko
  da: Portugal
  de: Portugal
  el: Πορτογαλία
  en: Portugal
  es: Portugal
  et: Portugal
  fi: Portugali
  fr: Portugal
  ga: an Phortaingéil, Portaingéil
  hr: Portugal
  hu: Portugália
  it: Portogallo
  lt: Portugalija
  lv: Portugāle
  mt: Portugall
  nl: Portugal
  pl: Portugalia
  pt: Portugal
  ro: Portugalia
  sk: Portugalsko
  sl: Portugalska
  sv: Portugal
  see: country, Europe

Belgium:
  bg: Белгия
  cs: Belgie
  da: Belgien
  de: Belgien
  el: Βέλγιο, βελγικός
  en: Belgium
  es: Bélgica, belga
  et: Belgia
  fi: Belgia
  fr: Belgique, belge
  ga: an Bheilg, Beilg
  hr: Belgija
  hu: Belgium
  it: Belgio
  lt: Belgija
  lv: Beļģija
  mt: Belġju
  nl: België, Belgische
  pl: Belgia
  pt: Bélgica, belga
  ro: Belgia
  sk: Belgicko
  sl: Belgija
  sv: Belgien
  see: country, Europe, Flanders, Wallonia

Flanders:
  bg: Фландрия
  cs: Flandry
  da: Flandern
  de: Flandern
  el: Φλάνδρα
  en: Flanders
  es: Flandes
  et: Flandria
  fi: Flanderi
  fr: Flandre
  ga: Flóndras
  hr: Flandrija
  hu: Flandria
  it: Fiandre
  lt: Flandrija
  lv: Flandrija
  mt: Fjandri
  nl: Vlaanderen
  pl: Flandria
  pt: Flandres
  ro: Flandra
  sk: Flámsko
  sl: Flandrija
  sv: Flandern
  see: Belgium

Wallonia:
  bg: Валония
  cs: Valonsko
  da: Vallonien
  de: Wallonien
  el: Βαλλονία
  en: Wallonia
  es: Valonia
  et: Valloonia
  fi: Vallonia
  fr: Wallonie
  ga: an Vallúin
  hr: Valonija
  hu: Vallónia
  it: Vallonia
  lt: Valonija
  lv: Valonija
  mt: Wallonja
  nl: Wallonië
  pl: Walonia
  pt: Valónia
  ro: Valonia
  sk: Valónsko
  sl: Valonija
  sv: Vallonien
  see: Belgium

Netherlands:
  bg: Нидерландия, Холандия
  cs: Nizozemsko, Holandsko
  da: Nederlandene, Holland
  de: Niederlande, Holland
  el: Κάτω Χώρες, Ολλανδία, Ολλανδίας
  en: Netherlands, Holland
  es: Países Bajos, Holanda
  et: Holland, Madalmaad, Hollandis
  fi: Alankomaat, Hollanti, Hollannin
  fr: Pays-Bas, Hollande
  ga: an Ísiltír, Ísiltír, an Ollainn
  hr: Nizozemska, Holandija
  hu: Hollandia
  it: Paesi Bassi, Olanda
  lt: Nyderlandai, Olandija
  lv: Nīderlande, Holande
  mt: Netherlands, Olanda
  nl: Nederland, Holland
  pl: Niderlandy, Holandia
  pt: Países Baixos, Holanda
  ro: Țările de Jos, Olanda
  sk: Holandsko
  sl: Nizozemska, Holandija
  sv: Nederländerna, Holland
  see: country, Europe
  see pt: holandeses

Luxembourg:
  bg: Люксембург
  cs: Lucembursko
  da: Luxembourg
  de: Luxemburg
  el: Λουξεμβούργο
  en: Luxembourg, Grand Duchy
  es: Luxemburgo
  et: Luksemburg
  fi: Luxemburg
  fr: Luxembourg, luxembourgeois, Grand-Duché
  ga: Lucsamburg
  hr: Luksemburg
  hu: Luxemburg
  it: Lussemburgo
  lt: Liuksemburgas
  lv: Luksemburga
  mt: Lussemburgu
  nl: Luxemburg
  pl: Luksemburg
  pt: Luxemburgo
  ro: Luxemburg
  sk: Luxembursko
  sl: Luksemburg
  sv: Luxemburg
  see: country, Europe

Denmark:
  bg: Дания
  cs: Dánsko
  da: Danmark
  de: Dänemark
  el: Δανία
  en: Denmark
  es: Dinamarca
  et: Taani
  fi: Tanska
  fr: Danemark
  ga: an Danmhairg, Danmhairg
  hr: Danska
  hu: Dánia
  it: Danimarca
  lt: Danija
  lv: Dānija
  mt: Danimarka
  nl: Denemarken
  pl: Dania
  pt: Dinamarca
  ro: Danemarca
  sk: Dánsko
  sl: Danska
  sv: Danmark
  see: country, Europe, Copenhagen

Sweden:
  bg: Швеция
  cs: Švédsko
  da: Sverige
  de: Schweden
  el: Σουηδία
  en: Sweden
  es: Suecia
  et: Rootsi
  fi: Ruotsi, Ruotsin
  fr: Suède
  ga: an tSualainn, Sualainn
  hr: Švedska
  hu: Svédország
  it: Svezia
  lt: Švedija
  lv: Zviedrija
  mt: Żvezja
  nl: Zweden
  pl: Szwecja
  pt: Suécia
  ro: Suedia
  sk: Švédsko
  sl: Švedska
  sv: Sverige
  see: country, Europe

Norway:
  bg: Норвегия
  cs: Norsko
  da: Norge
  de: Norwegen
  el: Νορβηγία
  en: Norway
  es: Noruega
  et: Norra
  fi: Norja
  fr: Norvège
  ga: an Iorua, Iorua
  hr: Norveška
  hu: Norvégia
  it: Norvegia
  lt: Norvegija
  lv: Norvēģija
  mt: Norveġja
  nl: Noorwegen
  pl: Norwegia
  pt: Noruega
  ro: Norvegia
  sk: Nórsko
  sl: Norveška
  sv: Norge
  see: country, Europe

Finland:
  bg: Финландия
  cs: Finsko
  da: Finland
  de: Finnland
  el: Φινλανδία
  en: Finland
  es: Finlandia
  et: Soome
  fi: Suomi, Suomen, Suomessa
  fr: Finlande
  ga: an Fhionlainn, Fionlainn
  hr: Finska
  hu: Finnország
  it: Finlandia
  lt: Suomija
  lv: Somija
  mt: Finlandja
  nl: Finland
  pl: Finlandia
  pt: Finlândia
  ro: Finlanda
  sk: Fínsko
  sl: Finska
  sv: Finland
  see: country, Europe

Iceland:
  bg: Исландия
  cs: Island
  da: Island
  de: Island
  el: Ισλανδία
  en: Iceland
  es: Islandia
  et: Island
  fi: Islanti, Islannin
  fr: Islande
  ga: an Íoslainn, Íoslainn
  hr: Island
  hu: Izland
  it: Islanda
  lt: Islandija
  lv: Islande
  mt: Iżlanda
  nl: IJsland
  pl: Islandia
  pt: Islândia
  ro: Islanda
  sk: Island
  sl: Islandija
  sv: Island
  see: country, Europe

Estonia:
  bg: Естония
  cs: Estonsko
  da: Estland
  de: Estland
  el: Εσθονία
  en: Estonia
  es: Estonia
  et: Eesti
  fi: Viro
  fr: Estonie
  ga: an Eastóin, Eastóin
  hr: Estonija
  hu: Észtország
  it: Estonia
  lt: Estija
  lv: Igaunija
  mt: Estonja
  nl: Estland
  pl: Estonia
  pt: Estônia
  ro: Estonia
  sk: Estónsko
  sl: Estonija
  sv: Estland
  see: country, Europe, Tallinn

Latvia:
  bg: Латвия
  cs: Lotyšsko
  da: Letland
  de: Lettland
  el: Λετονία
  en: Latvia
  es: Letonia
  et: Läti
  fi: Latvia
  fr: Lettonie
  ga: an Laitvia, Laitvia
  hr: Latvija, Letonija
  hu: Lettország
  it: Lettonia
  lt: Latvija
  lv: Latvija
  mt: Latvja
  nl: Letland
  pl: Łotwa
  pt: Letônia
  ro: Letonia
  sk: Lotyšsko
  sl: Latvija
  sv: Lettland
  see: country, Europe, Riga

Lithuania:
  bg: Литва
  cs: Litva
  da: Litauen
  de: Litauen
  el: Λιθουανία
  en: Lithuania
  es: Lituania
  et: Leedu
  fi: Liettua
  fr: Lituanie
  ga: an Liotuáin, Liotuáin
  hr: Litva
  hu: Litvánia
  it: Lituania
  lt: Lietuva
  lv: Lietuva
  mt: Litwanja
  nl: Litouwen
  pl: Litwa
  pt: Lituânia
  ro: Lituania
  sk: Litva
  sl: Litva
  sv: Litauen
  see: country, Europe, Vilnius

Poland:
  bg: Полша
  cs: Polsko
  da: Polen
  de: Polen
  el: Πολωνία
  en: Poland
  es: Polonia
  et: Poola
  fi: Puola
  fr: Pologne
  ga: an Pholainn, Polainn
  hr: Poljska
  hu: Lengyelország
  it: Polonia
  lt: Lenkija
  lv: Polija
  mt: Polonja
  nl: Polen
  pl: Polska, Polsce, Rzeczpospolita Polska
  pt: Polônia
  ro: Polonia
  sk: Poľsko
  sl: Poljska
  sv: Polen
  see: country, Europe

Czechia:
  bg: Чехия
  cs: Česko, Česká republika, ČR
  da: Tjekkiet
  de: Tschechien, Tschechische Republik
  el: Τσεχία
  en: Czechia, Czech Republic, Czech lands
  es: Chequia, República Checa
  et: Tšehhi
  fi: Tšekki, Tšekin
  fr: Tchéquie, République tchèque, Rép. tchèque
  ga: an tSeicia, Seicia
  hr: Češka, Republika Češka
  hu: Csehország
  it: Cechia, Repubblica Ceca, Rep. Ceca
  lt: Čekija
  lv: Čehija
  mt: Ċekja
  nl: Tsjechië
  pl: Czechy, Republika Czeska
  pt: Chéquia, República Checa, República Tcheca, Tchéquia
  ro: Cehia, Republica Cehă
  sk: Česko, Česká republika, ČR
  sl: Češka, Češka republika
  sv: Tjeckien, Tjeckiska republiken
  see: country, Europe
  see cs: Čechy, Morava
  see sk: Čechy, Morava

Slovakia:
  bg: Словакия
  cs: Slovensko
  da: Slovakiet
  de: Slowakei
  el: Σλοβακία
  en: Slovakia
  es: Eslovaquia
  et: Slovakkia
  fi: Slovakia
  fr: Slovaquie
  ga: an tSlóvaic, Slóvaic
  hr: Slovačka
  hu: Szlovákia
  it: Slovacchia
  lt: Slovakija
  lv: Slovākija
  mt: Slovakkja
  nl: Slowakije
  pl: Słowacja
  pt: Eslováquia
  ro: Slovacia
  sk: Slovensko, SR, Slovenská republika
  sl: Slovaška
  sv: Slovakien
  see: country, Europe, Bratislava
  see hu: Felvidék

Hungary:
  bg: Унгария
  cs: Maďarsko
  da: Ungarn
  de: Ungarn
  el: Ουγγαρία
  en: Hungary
  es: Hungría
  et: Ungari
  fi: Unkari
  fr: Hongrie
  ga: an Ungáir, Ungáir
  hr: Mađarska
  hu: Magyarország
  it: Ungheria
  lt: Vengrija
  lv: Ungārija
  mt: Ungerija
  nl: Hongarije
  pl: Węgry
  pt: Hungria
  ro: Ungaria
  sk: Maďarsko
  sl: Madžarska
  sv: Ungern
  see: country, Europe, Budapest

Slovenia:
  bg: Словения
  cs: Slovinsko
  da: Slovenien
  de: Slowenien
  el: Σλοβενία
  en: Slovenia
  es: Eslovenia
  et: Sloveenia
  fi: Slovenia
  fr: Slovénie
  ga: an tSlóivéin, Slóivéin
  hr: Slovenija
  hu: Szlovénia
  it: Slovenia
  lt: Slovėnija
  lv: Slovēnija
  mt: Slovenja
  nl: Slovenië
  pl: Słowenia
  pt: Eslovênia
  ro: Slovenia
  sk: Slovinsko
  sl: Slovenija, Republika Slovenija
  sv: Slovenien
  see: country, Europe, Ljubljana

Croatia:
  bg: Хърватия
  cs: Chorvatsko
  da: Kroatien
  de: Kroatien
  el: Κροατία
  en: Croatia
  es: Croacia
  et: Horvaatia
  fi: Kroatia
  fr: Croatie
  ga: an Chróit, Cróit
  hr: Hrvatska, RH, Republika Hrvatska
  hu: Horvátország
  it: Croazia
  lt: Kroatija
  lv: Horvātija
  mt: Kroazja
  nl: Kroatië
  pl: Chorwacja
  pt: Croácia
  ro: Croația
  sk: Chorvátsko
  sl: Hrvaška
  sv: Kroatien
  see: country, Europe, Zagreb

Romania:
  bg: Румъния
  cs: Rumunsko
  da: Rumænien
  de: Rumänien
  el: Ρουμανία
  en: Romania
  es: Rumanía
  et: Rumeenia
  fi: Romania
  fr: Roumanie
  ga: an Rómáin, Rómáin
  hr: Rumunjska
  hu: Románia
  it: Romania
  lt: Rumunija
  lv: Rumānija
  mt: Rumanija
  nl: Roemenië
  pl: Rumunia
  pt: Romênia
  ro: România
  sk: Rumunsko
  sl: Romunija
  sv: Rumänien
  see: country, Europe, Bucharest

Bulgaria:
  bg: България, РБ, Република България
  cs: Bulharsko
  da: Bulgarien
  de: Bulgarien
  el: Βουλγαρία
  en: Bulgaria
  es: Bulgaria
  et: Bulgaaria
  fi: Bulgaria
  fr: Bulgarie
  ga: an Bhulgáir, Bulgáir
  hr: Bugarska
  hu: Bulgária
  it: Bulgaria
  lt: Bulgarija
  lv: Bulgārija
  mt: Bulgarija
  nl: Bulgarije
  pl: Bułgaria
  pt: Bulgária
  ro: Bulgaria
  sk: Bulharsko
  sl: Bolgarija
  sv: Bulgarien
  see: country, Europe, Sofia

Greece:
  bg: Гърция
  cs: Řecko
  da: Grækenland
  de: Griechenland
  el: Ελλάδα, Ελλάς, ελληνικός
  en: Greece
  es: Grecia
  et: Kreeka
  fi: Kreikka
  fr: Grèce
  ga: an Ghréig, Gréig
  hr: Grčka
  hu: Görögország
  it: Grecia
  lt: Graikija
  lv: Grieķija
  mt: Greċja
  nl: Griekenland
  pl: Grecja
  pt: Grécia
  ro: Grecia
  sk: Grécko
  sl: Grčija
  sv: Grekland
  see: country, Europe

Cyprus:
  bg: Кипър
  cs: Kypr
  da: Cypern
  de: Zypern
  el: Κύπρος, κυπριακός
  en: Cyprus
  es: Chipre
  et: Küpros
  fi: Kypros
  fr: Chypre
  ga: an Chipir, Cipir
  hr: Cipar
  hu: Ciprus
  it: Cipro
  lt: Kipras
  lv: Kipra
  mt: Ċipru
  nl: Cyprus
  pl: Cypr
  pt: Chipre
  ro: Cipru
  sk: Cyprus
  sl: Ciper
  sv: Cypern
  see: country, Europe
  see el: Λευκωσία

Malta:
  bg: Малта
  cs: Malta
  da: Malta
  de: Malta
  el: Μάλτα
  en: Malta
  es: Malta
  et: Malta
  fi: Malta
  fr: Malte
  ga: Málta
  hr: Malta
  hu: Málta
  it: Malta
  lt: Malta
  lv: Malta
  mt: Malta
  nl: Malta
  pl: Malta
  pt: Malta
  ro: Malta
  sk: Malta
  sl: Malta
  sv: Malta
  see: country, Europe

Ireland:
  bg: Ирландия
  cs: Irsko
  da: Irland
  de: Irland
  el: Ιρλανδία
  en: Ireland
  es: Irlanda
  et: Iirimaa
  fi: Irlanti, Irlannin
  fr: Irlande
  ga: Éire, Éireann, Éirinn, Poblacht na hÉireann
  hr: Irska
  hu: Írország
  it: Irlanda
  lt: Airija
  lv: Īrija
  mt: Irlanda
  nl: Ierland
  pl: Irlandia
  pt: Irlanda
  ro: Irlanda
  sk: Írsko
  sl: Irska
  sv: Irland
  see: country, Europe

United Kingdom:
  bg: Обединено кралство, Великобритания, Британия
  cs: Spojené království, Velká Británie, Británie
  da: Storbritannien, Det Forenede Kongerige, UK
  de: Vereinigtes Königreich, Großbritannien, UK
  el: Ηνωμένο Βασίλειο, Μεγάλη Βρετανία, Βρετανία, ΗΒ
  en: United Kingdom, UK, Great Britain, Britain
  es: Reino Unido, Gran Bretaña, británico
  et: Ühendkuningriik, Suurbritannia
  fi: Yhdistynyt kuningaskunta, Iso-Britannia, Britannia
  fr: Royaume-Uni, Grande-Bretagne, britannique
  ga: an Ríocht Aontaithe, an Bhreatain Mhór, Breatain, RA
  hr: Ujedinjeno Kraljevstvo, Velika Britanija, Britanija
  hu: Egyesült Királyság, Nagy-Britannia, brit, UK
  it: Regno Unito, Gran Bretagna, britannico
  lt: Jungtinė Karalystė, Didžioji Britanija, Britanija, JK
  lv: Apvienotā Karaliste, Lielbritānija, Britānija
  mt: Renju Unit, Gran Brittanja, Brittanja, UK
  nl: Verenigd Koninkrijk, Groot-Brittannië, VK
  pl: Wielka Brytania, Zjednoczone Królestwo, UK
  pt: Reino Unido, Grã-Bretanha, britânico
  ro: Regatul Unit, Marea Britanie, britanic
  sk: Spojené kráľovstvo, Veľká Británia, Británia
  sl: Združeno kraljestvo, Velika Britanija, Britanija
  sv: Storbritannien, Förenade kungariket, UK
  see: country, Europe, England, Scotland

England:
  bg: Англия
  cs: Anglie
  da: England
  de: England
  el: Αγγλία
  en: England
  es: Inglaterra
  et: Inglismaa
  fi: Englannissa
  fr: Angleterre
  ga: Sasana
  hr: Engleska
  hu: Anglia
  it: Inghilterra
  lt: Anglija
  lv: Anglija
  mt: Ingilterra
  nl: Engeland
  pl: Anglia
  pt: Inglaterra
  ro: Anglia
  sk: Anglicko
  sl: Anglija
  sv: England
  see: United Kingdom, Scotland

Scotland:
  bg: Шотландия
  cs: Skotsko
  da: Skotland
  de: Schottland
  el: Σκωτία
  en: Scotland
  es: Escocia
  et: Šotimaa
  fi: Skotlanti
  fr: Écosse
  ga: Albain
  hr: Škotska
  hu: Skócia
  it: Scozia
  lt: Škotija
  lv: Skotija
  mt: Skozja
  nl: Schotland
  pl: Szkocja
  pt: Escócia
  ro: Scoția
  sk: Škótsko
  sl: Škotska
  sv: Skottland
  see: United Kingdom, England

Ukraine:
  bg: Украйна
  cs: Ukrajina
  da: Ukraine
  de: Ukraine
  el: Ουκρανία
  en: Ukraine
  es: Ucrania
  et: Ukraina
  fi: Ukraina
  fr: Ukraine
  ga: an Úcráin, Úcráin
  hr: Ukrajina
  hu: Ukrajna
  it: Ucraina
  lt: Ukraina
  lv: Ukraina
  mt: Ukrajna
  nl: Oekraïne
  pl: Ukraina
  pt: Ucrânia
  ro: Ucraina
  sk: Ukrajina
  sl: Ukrajina
  sv: Ukraina
  see: country, Europe

Vienna:
  bg: Виена
  cs: Vídeň
  da: Wien
  de: Wien
  el: Βιέννη
  en: Vienna
  es: Viena
  et: Viin
  fi: Wien
  fr: Vienne
  ga: Vín
  hr: Beč
  hu: Bécs
  it: Vienna
  lt: Viena
  lv: Vīne
  mt: Vjenna
  nl: Wenen
  pl: Wiedeń
  pt: Viena
  ro: Viena
  sk: Viedeň
  sl: ?Dunaj
  sv: Wien
  see: Austria

Berlin:
  bg: Берлин
  cs: Berlín
  da: Berlin
  de: Berlin
  el: Βερολίνο
  en: Berlin
  es: Berlín
  et: Berliin
  fi: Berliini
  fr: Berlin
  ga: Beirlín
  hr: Berlin
  hu: Berlin
  it: Berlino
  lt: Berlynas
  lv: Berlīne
  mt: Berlin
  nl: Berlijn
  pl: Berlin
  pt: Berlim
  ro: Berlin
  sk: Berlín
  sl: Berlin
  sv: Berlin
  see: Germany

Munich:
  bg: Мюнхен
  cs: Mnichov
  da: München
  de: München
  el: Μόναχο
  en: Munich
  es: Múnich
  et: München
  fi: München
  fr: Munich
  ga: München
  hr: München, Minhen
  hu: München
  it: Monaco di Baviera
  lt: Miunchenas
  lv: Minhene
  mt: Munich
  nl: München
  pl: Monachium
  pt: Munique
  ro: München
  sk: Mníchov
  sl: München, Muenchen
  sv: München
  see: Germany

Cologne:
  bg: Кьолн
  cs: Kolín nad Rýnem, Köln
  da: Köln
  de: Köln
  el: Κολωνία
  en: Cologne
  es: ?Colonia
  et: Köln
  fi: Köln
  fr: Cologne
  ga: Köln
  hr: Köln, Keln
  hu: Köln
  it: ?Colonia, Colonia Germania
  lt: Kelnas
  lv: Ķelne
  mt: Cologne
  nl: Keulen
  pl: Kolonia, Köln
  pt: Colónia
  ro: Köln, Colonia
  sk: Kolín nad Rýnom, Köln
  sl: Köln, Koeln
  sv: Köln
  see: Germany

Paris:
  bg: Париж
  cs: Paříž
  da: Paris
  de: Paris
  el: Παρίσι
  en: Paris
  es: París
  et: Pariis
  fi: Pariisi
  fr: Paris, parisien
  ga: Páras
  hr: Pariz
  hu: Párizs
  it: Parigi
  lt: Paryžius
  lv: Parīze
  mt: Pariġi
  nl: Parijs
  pl: Paryż
  pt: Paris
  ro: Paris
  sk: Paríž
  sl: Pariz
  sv: Paris
  see: France
  see fr: Île-de-France

Rome:
  bg: Рим
  cs: Řím
  da: Rom
  de: Rom
  el: Ρώμη
  en: Rome
  es: Roma
  et: Rooma
  fi: Rooma
  fr: Rome
  ga: an Róimh, Róimh
  hr: Rim
  hu: Róma
  it: Roma
  lt: Roma
  lv: Roma
  mt: Ruma
  nl: Rome
  pl: Rzym
  pt: Roma
  ro: Roma
  sk: Rím
  sl: Rim
  sv: Rom
  see: Italy

Milan:
  bg: Милано
  cs: Milán
  da: Milano
  de: Mailand
  el: Μιλάνο
  en: Milan
  es: Milán
  et: Milano
  fi: Milano
  fr: Milan
  ga: Milano
  hr: Milano
  hu: Milánó
  it: Milano
  lt: Milanas
  lv: Milāna
  mt: Milan
  nl: Milaan
  pl: Mediolan
  pt: Milão
  ro: Milano
  sk: Miláno
  sl: Milano
  sv: Milano
  see: Italy

Lisbon:
  bg: Лисабон
  cs: Lisabon
  da: Lissabon
  de: Lissabon
  el: Λισαβόνα
  en: Lisbon
  es: Lisboa
  et: Lissabon
  fi: Lissabon
  fr: Lisbonne
  ga: Liospóin
  hr: Lisabon
  hu: Lisszabon
  it: Lisbona
  lt: Lisabona
  lv: Lisabona
  mt: Lisbona
  nl: Lissabon
  pl: Lizbona
  pt: Lisboa
  ro: Lisabona
  sk: Lisabon
  sl: Lizbona
  sv: Lissabon
  see: Portugal

Brussels:
  bg: Брюксел
  cs: Brusel
  da: Bruxelles
  de: Brüssel
  el: Βρυξέλλες
  en: Brussels
  es: Bruselas
  et: Brüssel
  fi: Bryssel
  fr: Bruxelles
  ga: an Bhruiséil, Bruiséil
  hr: Bruxelles
  hu: Brüsszel
  it: Bruxelles
  lt: Briuselis
  lv: Brisele
  mt: Brussell
  nl: Brussel
  pl: Bruksela
  pt: Bruxelas
  ro: Bruxelles
  sk: Brusel
  sl: Bruselj
  sv: Bryssel
  see: Belgium

Antwerp:
  bg: Антверпен
  cs: Antverpy
  da: Antwerpen
  de: Antwerpen
  el: Αμβέρσα
  en: Antwerp
  es: Amberes
  et: Antwerpen
  fi: Antwerpen
  fr: Anvers
  ga: Antuairp
  hr: Antwerpen
  hu: Antwerpen
  it: Anversa
  lt: Antverpenas
  lv: Antverpene
  mt: Antwerp
  nl: Antwerpen
  pl: Antwerpia
  pt: Antuérpia
  ro: Anvers
  sk: Antverpy
  sl: Antwerpen
  sv: Antwerpen
  see: Belgium

The Hague:
  bg: Хага
  cs: Haag
  da: Haag
  de: Den Haag
  el: Χάγη
  en: The Hague
  es: La Haya
  et: Haag
  fi: Haag
  fr: La Haye
  ga: an Háig, Háig
  hr: Haag
  hu: Hága
  it: L'Aia
  lt: Haga
  lv: Hāga
  mt: L-Aja
  nl: Den Haag, 's-Gravenhage
  pl: Haga
  pt: Haia
  ro: Haga
  sk: Haag
  sl: Haag
  sv: Haag
  see: Netherlands

Copenhagen:
  bg: Копенхаген
  cs: Kodaň
  da: København
  de: Kopenhagen
  el: Κοπεγχάγη
  en: Copenhagen
  es: Copenhague
  et: Kopenhaagen
  fi: Kööpenhamina
  fr: Copenhague
  ga: Cóbanhávan
  hr: Kopenhagen
  hu: Koppenhága
  it: Copenaghen
  lt: Kopenhaga
  lv: Kopenhāgena
  mt: Kopenħagen
  nl: Kopenhagen
  pl: Kopenhaga
  pt: Copenhaga
  ro: Copenhaga
  sk: Kodaň
  sl: København, Kopenhagen
  sv: Köpenhamn
  see: Denmark

Stockholm:
  bg: Стокхолм
  cs: Stockholm
  da: Stockholm
  de: Stockholm
  el: Στοκχόλμη
  en: Stockholm
  es: Estocolmo
  et: Stockholm
  fi: Tukholma
  fr: Stockholm
  ga: Stócólm
  hr: Stockholm
  hu: Stockholm
  it: Stoccolma
  lt: Stokholmas
  lv: Stokholma
  mt: Stokkolma
  nl: Stockholm
  pl: Sztokholm
  pt: Estocolmo
  ro: Stockholm
  sk: Štokholm
  sl: Stockholm
  sv: Stockholm
  see: Sweden

Helsinki:
  bg: Хелзинки
  cs: Helsinky
  da: Helsinki
  de: Helsinki
  el: Ελσίνκι
  en: Helsinki
  es: Helsinki
  et: Helsingi
  fi: Helsinki, Helsingin
  fr: Helsinki
  ga: Heilsincí
  hr: Helsinki
  hu: Helsinki
  it: Helsinki
  lt: Helsinkis
  lv: Helsinki
  mt: Ħelsinki
  nl: Helsinki
  pl: Helsinki, Helsinek
  pt: Helsínquia
  ro: Helsinki
  sk: Helsinki
  sl: Helsinki
  sv: Helsingfors
  see: Finland

Prague:
  bg: Прага
  cs: Praha, pražský, hlavní město Praha
  da: Prag
  de: Prag
  el: Πράγα
  en: Prague
  es: Praga
  et: Praha
  fi: Praha
  fr: Prague
  ga: Prág
  hr: Prag
  hu: Prága
  it: Praga
  lt: Praha
  lv: Prāga
  mt: Praga
  nl: Praag
  pl: Praga, Pradze
  pt: ?Praga
  ro: Praga
  sk: Praha
  sl: Praga
  sv: Prag
  see: Czechia

Warsaw:
  bg: Варшава
  cs: Varšava
  da: Warszawa
  de: Warschau
  el: Βαρσοβία
  en: Warsaw
  es: Varsovia
  et: Varssavi
  fi: Varsova
  fr: Varsovie
  ga: Vársá
  hr: Varšava
  hu: Varsó
  it: Varsavia
  lt: Varšuva
  lv: Varšava
  mt: Varsavja
  nl: Warschau
  pl: Warszawa, stolica Polski
  pt: Varsóvia
  ro: Varșovia
  sk: Varšava
  sl: Varšava
  sv: Warszawa
  see: Poland

Krakow:
  bg: Краков
  cs: Krakov
  da: Krakow
  de: Krakau
  el: Κρακοβία
  en: Krakow
  es: Cracovia
  et: Krakow
  fi: Krakova
  fr: Cracovie
  ga: Crácó
  hr: Krakov
  hu: Krakkó
  it: Cracovia
  lt: Krokuva
  lv: Krakova
  mt: Krakovja
  nl: Krakau
  pl: Kraków, Krakowie
  pt: Cracóvia
  ro: Cracovia
  sk: Krakov
  sl: Krakov
  sv: Krakow
  see: Poland

Budapest:
  bg: Будапеща
  cs: Budapešť
  da: Budapest
  de: Budapest
  el: Βουδαπέστη
  en: Budapest
  es: Budapest
  et: Budapest
  fi: Budapest
  fr: Budapest
  ga: Búdaipeist
  hr: Budimpešta
  hu: Budapest
  it: Budapest
  lt: Budapeštas
  lv: Budapešta
  mt: Budapest
  nl: Boedapest
  pl: Budapeszt
  pt: Budapeste
  ro: Budapesta
  sk: Budapešť
  sl: Budimpešta
  sv: Budapest
  see: Hungary

Bucharest:
  bg: Букурещ
  cs: Bukurešť
  da: Bukarest
  de: Bukarest
  el: Βουκουρέστι
  en: Bucharest
  es: Bucarest
  et: Bukarest
  fi: Bukarest
  fr: Bucarest
  ga: Búcairist
  hr: Bukurešt
  hu: Bukarest
  it: Bucarest
  lt: Bukareštas
  lv: Bukareste
  mt: Bukarest
  nl: Boekarest
  pl: Bukareszt
  pt: Bucareste
  ro: București, bucureștean, capitala României
  sk: Bukurešť
  sl: Bukarešta
  sv: Bukarest
  see: Romania

Athens:
  bg: Атина
  cs: Atény
  da: Athen
  de: Athen
  el: Αθήνα
  en: Athens
  es: Atenas
  et: Ateena
  fi: Ateena
  fr: Athènes
  ga: an Aithin, Aithin
  hr: Atena
  hu: Athén
  it: Atene
  lt: Atėnai
  lv: Atēnas
  mt: Ateni
  nl: Athene
  pl: Ateny
  pt: Atenas
  ro: Atena
  sk: Atény
  sl: Atene
  sv: ?Aten
  see: Greece
  see el: Αττική

Dublin:
  bg: Дъблин
  cs: Dublin
  da: Dublin
  de: Dublin
  el: Δουβλίνο
  en: Dublin
  es: Dublín
  et: Dublin
  fi: Dublin
  fr: Dublin
  ga: Baile Átha Cliath, BÁC
  hr: Dublin
  hu: Dublin
  it: Dublino
  lt: Dublinas
  lv: Dublina
  mt: Dublin
  nl: Dublin
  pl: Dublin
  pt: Dublim
  ro: Dublin
  sk: Dublin
  sl: Dublin
  sv: Dublin
  see: Ireland

London:
  bg: Лондон
  cs: Londýn
  da: London
  de: London
  el: Λονδίνο
  en: London
  es: Londres
  et: London
  fi: Lontoo
  fr: Londres
  ga: Londain
  hr: London
  hu: London
  it: Londra
  lt: Londonas
  lv: Londona
  mt: Londra
  nl: Londen
  pl: Londyn
  pt: Londres
  ro: Londra
  sk: Londýn
  sl: London
  sv: London
  see: United Kingdom

Liechtenstein:
  bg: Лихтенщайн
  cs: Lichtenštejnsko
  da: Liechtenstein
  de: Liechtenstein
  el: Λιχτενστάιν
  en: Liechtenstein
  es: Liechtenstein
  et: Liechtenstein
  fi: Liechtenstein
  fr: Liechtenstein
  ga: Lichtinstéin
  hr: Lihtenštajn
  hu: Liechtenstein
  it: Liechtenstein
  lt: Lichtenšteinas
  lv: Lihtenšteina
  mt: il-Liechtenstein
  nl: Liechtenstein
  pl: Liechtenstein
  pt: Liechtenstein
  ro: Liechtenstein
  sk: Lichtenštajnsko
  sl: Lihtenštajn
  sv: Liechtenstein

Moldova:
  bg: Молдова
  cs: Moldavsko
  da: Moldova
  de: Republik Moldau, Moldawien
  el: Μολδαβία
  en: Moldova
  es: Moldavia
  et: Moldova
  fi: Moldova
  fr: Moldavie
  ga: an Mholdóiv
  hr: Moldavija
  hu: Moldova
  it: Moldavia
  lt: Moldova
  lv: Moldova
  mt: il-Moldova
  nl: Moldavië
  pl: Mołdawia
  pt: Moldávia, Moldova
  ro: Republica Moldova, Moldova
  sk: Moldavsko
  sl: Moldavija
  sv: Moldavien
  see ro: Basarabia

Serbia:
  bg: Сърбия
  cs: Srbsko
  da: Serbien
  de: Serbien
  el: Σερβία
  en: Serbia
  es: Serbia
  et: Serbia
  fi: Serbia
  fr: Serbie
  ga: an tSeirbia
  hr: Srbija
  hu: Szerbia
  it: Serbia
  lt: Serbija
  lv: Serbija
  mt: is-Serbja
  nl: Servië
  pl: Serbia
  pt: Sérvia
  ro: Serbia
  sk: Srbsko
  sl: Srbija
  sv: Serbien

Montenegro:
  bg: Черна гора
  cs: Černá Hora
  da: Montenegro
  de: Montenegro
  el: Μαυροβούνιο
  en: Montenegro
  es: Montenegro
  et: Montenegro, Crna Gora
  fi: Montenegro
  fr: Monténégro
  ga: Montainéagró
  hr: Crna Gora
  hu: Montenegró
  it: Montenegro
  lt: Juodkalnija
  lv: Melnkalne
  mt: il-Montenegro
  nl: Montenegro
  pl: Czarnogóra
  pt: Montenegro
  ro: Muntenegru
  sk: Čierna Hora
  sl: Črna gora
  sv: Montenegro

North Macedonia:
  bg: Северна Македония, Македония
  cs: Severní Makedonie, Makedonie
  da: Nordmakedonien
  de: Nordmazedonien
  el: Βόρεια Μακεδονία
  en: North Macedonia
  es: Macedonia del Norte
  et: Põhja-Makedoonia
  fi: Pohjois-Makedonia
  fr: Macédoine du Nord
  ga: an Mhacadóin Thuaidh
  hr: Sjeverna Makedonija, Makedonija
  hu: Észak-Macedónia
  it: Macedonia del Nord
  lt: Šiaurės Makedonija
  lv: Ziemeļmaķedonija
  mt: il-Maċedonja ta’ Fuq
  nl: Noord-Macedonië
  pl: Macedonia Północna, Macedonia
  pt: Macedónia do Norte
  ro: Macedonia de Nord
  sk: Severné Macedónsko, Macedónsko
  sl: Severna Makedonija, Makedonija
  sv: Nordmakedonien

Albania:
  bg: Албания
  cs: Albánie
  da: Albanien
  de: Albanien
  el: Αλβανία
  en: Albania
  es: Albania
  et: Albaania
  fi: Albania
  fr: Albanie
  ga: an Albáin
  hr: Albanija
  hu: Albánia
  it: Albania
  lt: Albanija
  lv: Albānija
  mt: l-Albanija
  nl: Albanië
  pl: Albania
  pt: Albânia
  ro: Albania
  sk: Albánsko
  sl: Albanija
  sv: Albanien

Bosnia and Herzegovina:
  bg: Босна и Херцеговина, Босна
  cs: Bosna a Hercegovina, Bosna, BiH
  da: Bosnien-Hercegovina, Bosnien
  de: Bosnien und Herzegowina, Bosnien
  el: Βοσνία - Ερζεγοβίνη
  en: Bosnia & Herzegovina, Bosnia
  es: Bosnia y Herzegovina, Bosnia
  et: Bosnia ja Hertsegoviina
  fi: Bosnia ja Hertsegovina, Bosnia
  fr: Bosnie-Herzégovine
  ga: an Bhoisnia agus an Heirseagaivéin
  hr: Bosna i Hercegovina, BiH, Bosna
  hu: Bosznia-Hercegovina, Bosznia
  it: Bosnia ed Erzegovina, Bosnia
  lt: Bosnija ir Hercegovina
  lv: Bosnija un Hercegovina
  mt: il-Bożnija-Ħerzegovina
  nl: Bosnië en Herzegovina, Bosnië
  pl: Bośnia i Hercegowina, Bośnia, BiH
  pt: Bósnia e Herzegovina, Bósnia
  ro: Bosnia și Herțegovina, Bosnia
  sk: Bosna a Hercegovina, Bosna, BiH
  sl: Bosna in Hercegovina, BiH, Bosna
  sv: Bosnien och Hercegovina, Bosnien

Kosovo:
  bg: Косово
  cs: Kosovo
  da: Kosovo
  de: Kosovo
  el: Κοσσυφοπέδιο, Κόσοβο
  en: Kosovo
  es: Kosovo
  et: Kosovo
  fi: Kosovo
  fr: Kosovo
  ga: an Chosaiv
  hr: Kosovo
  hu: Koszovó
  it: Kosovo
  lt: Kosovas
  lv: Kosova
  mt: il-Kosovo
  nl: Kosovo
  pl: Kosowo, Kosowa
  pt: Kosovo
  ro: Kosovo
  sk: Kosovo
  sl: Kosovo
  sv: Kosovo

Türkiye:
  bg: Турция
  cs: Turecko
  da: Tyrkiet
  de: Türkei
  el: Τουρκία
  en: Türkiye, Turkey
  es: Turquía
  et: Türgi
  fi: Turkki, Turkin
  fr: Turquie
  ga: an Tuirc
  hr: Turska
  hu: Törökország
  it: Turchia
  lt: Turkija
  lv: Turcija
  mt: it-Turkija
  nl: Turkije
  pl: Turcja
  pt: Turquia
  ro: Turcia
  sk: Turecko
  sl: Turčija
  sv: Turkiet

Georgia:
  bg: Грузия
  cs: Gruzie
  da: Georgien
  de: Georgien
  el: ?Γεωργία
  en: Georgia
  es: Georgia
  et: Gruusia
  fi: Georgia
  fr: Géorgie
  ga: an tSeoirsia
  hr: Gruzija
  hu: Grúzia
  it: Georgia
  lt: Gruzija
  lv: Gruzija
  mt: il-Georgia
  nl: Georgië
  pl: Gruzja
  pt: Geórgia
  ro: Georgia
  sk: Gruzínsko
  sl: Gruzija
  sv: Georgien

Armenia:
  bg: Армения
  cs: Arménie
  da: Armenien
  de: Armenien
  el: Αρμενία
  en: Armenia
  es: Armenia
  et: Armeenia
  fi: Armenia
  fr: Arménie
  ga: an Airméin
  hr: Armenija
  hu: Örményország
  it: Armenia
  lt: Armėnija
  lv: Armēnija
  mt: l-Armenja
  nl: Armenië
  pl: Armenia
  pt: Arménia
  ro: Armenia
  sk: Arménsko
  sl: Armenija
  sv: Armenien

Monaco:
  bg: Монако
  cs: Monako
  da: Monaco
  de: Monaco
  el: Μονακό
  en: Monaco
  es: Mónaco
  et: Monaco
  fi: Monaco
  fr: Monaco
  ga: Monacó
  hr: Monako
  hu: Monaco
  it: Monaco, Principato di Monaco
  lt: Monakas
  lv: Monako
  mt: Monaco
  nl: Monaco
  pl: Monako
  pt: Mónaco
  ro: Monaco
  sk: Monako
  sl: Monako
  sv: Monaco
  see it: Montecarlo

Andorra:
  bg: Андора
  cs: Andorra
  da: Andorra
  de: Andorra
  el: Ανδόρα
  en: Andorra
  es: Andorra
  et: Andorra
  fi: Andorra
  fr: Andorre
  ga: Andóra
  hr: Andora
  hu: Andorra
  it: Andorra
  lt: Andora
  lv: Andora
  mt: Andorra
  nl: Andorra
  pl: Andora
  pt: Andorra
  ro: Andorra
  sk: Andorra
  sl: Andora
  sv: Andorra

San Marino:
  bg: Сан Марино
  cs: San Marino
  da: San Marino
  de: San Marino
  el: Άγιος Μαρίνος
  en: San Marino
  es: San Marino
  et: San Marino
  fi: San Marino
  fr: Saint-Marin
  ga: San Mairíne
  hr: San Marino
  hu: San Marino
  it: San Marino
  lt: San Marinas
  lv: Sanmarīno
  mt: San Marino
  nl: San Marino
  pl: San Marino
  pt: San Marino
  ro: San Marino
  sk: San Maríno
  sl: San Marino
  sv: San Marino

Vatican City:
  bg: Ватикан
  cs: Vatikán
  da: Vatikanstaten, Vatikanet
  de: Vatikanstadt, Vatikan
  el: Βατικανό
  en: Vatican City, Vatican, Holy See
  es: Ciudad del Vaticano, Vaticano, Santa Sede
  et: Vatikan
  fi: Vatikaani
  fr: État de la Cité du Vatican, Vatican, Saint-Siège
  ga: Cathair na Vatacáine
  hr: Vatikan
  hu: Vatikán
  it: Città del Vaticano, Vaticano, Santa Sede
  lt: Vatikano Miesto Valstybė, Vatikanas
  lv: Vatikāns
  mt: l-Istat tal-Belt tal-Vatikan
  nl: Vaticaanstad, Vaticaan
  pl: Watykan
  pt: Cidade do Vaticano, Vaticano
  ro: Statul Cetății Vaticanului, Vatican, Sfântul Scaun
  sk: Vatikán
  sl: Vatikan
  sv: Vatikanstaten, Vatikanen

Madrid:
  bg: Мадрид
  cs: Madrid
  da: Madrid
  de: Madrid
  el: Μαδρίτη
  en: Madrid
  es: Madrid
  et: Madrid
  fi: Madrid
  fr: Madrid
  ga: Maidrid
  hr: Madrid
  hu: Madrid
  it: Madrid
  lt: Madridas
  lv: Madride
  mt: Madrid
  nl: Madrid
  pl: Madryt
  pt: Madrid, Madri
  ro: Madrid
  sk: Madrid
  sl: Madrid
  sv: Madrid
  see: Spain

Barcelona:
  bg: Барселона
  cs: Barcelona
  da: Barcelona
  de: Barcelona
  el: Βαρκελώνη
  en: Barcelona
  es: Barcelona
  et: Barcelona
  fi: Barcelona
  fr: Barcelone
  ga: Barcelona
  hr: Barcelona
  hu: Barcelona
  it: Barcellona
  lt: Barselona
  lv: Barselona
  mt: Barċellona
  nl: Barcelona
  pl: Barcelona
  pt: Barcelona
  ro: Barcelona
  sk: Barcelona
  sl: Barcelona
  sv: Barcelona
  see: Spain

Valencia:
  bg: Валенсия
  cs: Valencia
  da: Valencia
  de: Valencia
  el: Βαλένθια
  en: Valencia
  es: Valencia
  et: Valencia
  fi: Valencia
  fr: Valence, Valencia
  ga: Valencia
  hr: Valencia
  hu: Valencia
  it: Valencia
  lt: Valensija
  lv: Valensija
  mt: Valencia
  nl: Valencia
  pl: Walencja
  pt: Valência
  ro: Valencia
  sk: Valencia
  sl: Valencia
  sv: Valencia
  see: Spain

Seville:
  bg: Севиля
  cs: Sevilla
  da: Sevilla
  de: Sevilla
  el: Σεβίλλη
  en: Seville
  es: Sevilla
  et: Sevilla
  fi: Sevilla
  fr: Séville
  ga: Sevilla
  hr: Sevilla
  hu: Sevilla
  it: Siviglia
  lt: Sevilija
  lv: Sevilja
  mt: Sivilja
  nl: Sevilla
  pl: Sewilla
  pt: Sevilha
  ro: Sevilia
  sk: Sevilla
  sl: Sevilla
  sv: Sevilla
  see: Spain

Lyon:
  bg: Лион
  cs: Lyon
  da: Lyon
  de: Lyon
  el: Λυών
  en: Lyon
  es: Lyon
  et: Lyon
  fi: Lyon
  fr: Lyon
  ga: Lyon
  hr: Lyon
  hu: Lyon
  it: Lione
  lt: Lionas
  lv: Liona
  mt: Lyon
  nl: Lyon
  pl: Lyon
  pt: Lyon, Lião
  ro: Lyon
  sk: Lyon
  sl: Lyon
  sv: Lyon
  see: France

Marseille:
  bg: Марсилия
  cs: Marseille
  da: Marseille
  de: Marseille
  el: Μασσαλία
  en: Marseille
  es: Marsella
  et: Marseille
  fi: Marseille
  fr: Marseille
  ga: Marseille
  hr: Marseille
  hu: Marseille
  it: Marsiglia
  lt: Marselis
  lv: Marseļa
  mt: Marsilja
  nl: Marseille
  pl: Marsylia
  pt: Marselha
  ro: Marsilia
  sk: Marseille
  sl: Marseille
  sv: Marseille
  see: France

Toulouse:
  bg: Тулуза
  cs: Toulouse
  da: Toulouse
  de: Toulouse
  el: Τουλούζη
  en: Toulouse
  es: Toulouse
  et: Toulouse
  fi: Toulouse
  fr: Toulouse
  ga: Toulouse
  hr: Toulouse
  hu: Toulouse
  it: Tolosa
  lt: Tulūza
  lv: Tulūza
  mt: Toulouse
  nl: Toulouse
  pl: Tuluza
  pt: Toulouse
  ro: Toulouse
  sk: Toulouse
  sl: Toulouse
  sv: Toulouse
  see: France

Bordeaux:
  bg: Бордо
  cs: Bordeaux
  da: Bordeaux
  de: Bordeaux
  el: Μπορντό
  en: Bordeaux
  es: Burdeos
  et: Bordeaux
  fi: Bordeaux
  fr: Bordeaux
  ga: Bordeaux
  hr: Bordeaux
  hu: Bordeaux
  it: Bordeaux
  lt: Bordo
  lv: Bordo
  mt: Bordeaux
  nl: Bordeaux
  pl: Bordeaux
  pt: Bordéus
  ro: Bordeaux
  sk: Bordeaux
  sl: Bordeaux
  sv: Bordeaux
  see: France

Nantes:
  bg: Нант
  cs: Nantes
  da: Nantes
  de: Nantes
  el: Νάντη
  en: Nantes
  es: Nantes
  et: Nantes
  fi: Nantes
  fr: Nantes
  ga: Nantes
  hr: Nantes
  hu: Nantes
  it: Nantes
  lt: Nantas
  lv: Nante
  mt: Nantes
  nl: Nantes
  pl: Nantes
  pt: Nantes
  ro: Nantes
  sk: Nantes
  sl: Nantes
  sv: Nantes
  see: France

Strasbourg:
  bg: Страсбург
  cs: Štrasburk
  da: Strasbourg
  de: Straßburg
  el: Στρασβούργο
  en: Strasbourg
  es: Estrasburgo
  et: Strasbourg
  fi: Strasbourg
  fr: Strasbourg
  ga: Strasbourg
  hr: Strasbourg
  hu: Strasbourg
  it: Strasburgo
  lt: Strasbūras
  lv: Strasbūra
  mt: Strasburgu
  nl: Straatsburg
  pl: Strasburg
  pt: Estrasburgo
  ro: Strasbourg
  sk: Štrasburg
  sl: Strasbourg
  sv: Strasbourg
  see: France

Brest:
  bg: Брест
  cs: Brest
  da: Brest
  de: Brest
  el: Βρέστη
  en: Brest
  es: Brest
  et: Brest
  fi: Brest
  fr: Brest
  ga: Brest
  hr: Brest
  hu: Brest
  it: Brest
  lt: Brestas
  lv: Bresta
  mt: Brest
  nl: Brest
  pl: Brest
  pt: Brest
  ro: Brest
  sk: Brest
  sl: Brest
  sv: Brest
  see: France

Metz:
  bg: Мец
  cs: Metz
  da: Metz
  de: Metz
  el: Μετς
  en: Metz
  es: Metz
  et: Metz
  fi: Metz
  fr: Metz
  ga: Metz
  hr: Metz
  hu: Metz
  it: Metz
  lt: Mecas
  lv: Meca
  mt: Metz
  nl: Metz
  pl: Metz
  pt: Metz
  ro: Metz
  sk: Metz
  sl: Metz
  sv: Metz
  see: France

Hamburg:
  bg: Хамбург
  cs: Hamburk
  da: Hamburg
  de: Hamburg
  el: Αμβούργο
  en: Hamburg
  es: Hamburgo
  et: Hamburg
  fi: Hampuri
  fr: Hambourg
  ga: Hamburg
  hr: Hamburg
  hu: Hamburg
  it: Amburgo
  lt: Hamburgas
  lv: Hamburga
  mt: Hamburg
  nl: Hamburg
  pl: Hamburg
  pt: Hamburgo
  ro: Hamburg
  sk: Hamburg
  sl: Hamburg
  sv: Hamburg
  see: Germany

Frankfurt:
  bg: Франкфурт
  cs: Frankfurt nad Mohanem, Frankfurt
  da: Frankfurt
  de: Frankfurt
  el: Φρανκφούρτη
  en: Frankfurt
  es: Fráncfort
  et: Frankfurt
  fi: Frankfurt
  fr: Francfort
  ga: Frankfurt
  hr: Frankfurt
  hu: Frankfurt
  it: Francoforte
  lt: Frankfurtas
  lv: Frankfurte
  mt: Frankfurt
  nl: Frankfurt
  pl: Frankfurt
  pt: Frankfurt, Francoforte
  ro: Frankfurt
  sk: Frankfurt
  sl: Frankfurt
  sv: Frankfurt
  see: Germany

Stuttgart:
  bg: Щутгарт
  cs: Stuttgart
  da: Stuttgart
  de: Stuttgart
  el: Στουτγκάρδη
  en: Stuttgart
  es: Stuttgart
  et: Stuttgart
  fi: Stuttgart
  fr: Stuttgart
  ga: Stuttgart
  hr: Stuttgart
  hu: Stuttgart
  it: Stoccarda
  lt: Štutgartas
  lv: Štutgarte
  mt: Stuttgart
  nl: Stuttgart
  pl: Stuttgart
  pt: Estugarda
  ro: Stuttgart
  sk: Stuttgart
  sl: Stuttgart
  sv: Stuttgart
  see: Germany

Düsseldorf:
  bg: Дюселдорф
  cs: Düsseldorf
  da: Düsseldorf
  de: Düsseldorf
  el: Ντίσελντορφ
  en: Düsseldorf, Dusseldorf
  es: Düsseldorf
  et: Düsseldorf
  fi: Düsseldorf
  fr: Düsseldorf
  ga: Düsseldorf
  hr: Düsseldorf
  hu: Düsseldorf
  it: Düsseldorf
  lt: Diuseldorfas
  lv: Diseldorfa
  mt: Düsseldorf
  nl: Düsseldorf
  pl: Düsseldorf
  pt: Düsseldorf
  ro: Düsseldorf
  sk: Düsseldorf
  sl: Düsseldorf
  sv: Düsseldorf
  see: Germany

Leipzig:
  bg: Лайпциг
  cs: Lipsko
  da: Leipzig
  de: Leipzig
  el: Λειψία
  en: Leipzig
  es: Leipzig
  et: Leipzig
  fi: Leipzig
  fr: Leipzig
  ga: Leipzig
  hr: Leipzig
  hu: Leipzig
  it: Lipsia
  lt: Leipcigas
  lv: Leipciga
  mt: Leipzig
  nl: Leipzig
  pl: Lipsk
  pt: Leipzig
  ro: Leipzig
  sk: Lipsko
  sl: Leipzig
  sv: Leipzig
  see: Germany

Dresden:
  bg: Дрезден
  cs: Drážďany
  da: Dresden
  de: Dresden
  el: Δρέσδη
  en: Dresden
  es: Dresde
  et: Dresden
  fi: Dresden
  fr: Dresde
  ga: Dresden
  hr: Dresden
  hu: Drezda
  it: Dresda
  lt: Drezdenas
  lv: Drēzdene
  mt: Dresden
  nl: Dresden
  pl: Drezno
  pt: Dresden
  ro: Dresden
  sk: Drážďany
  sl: Dresden
  sv: Dresden
  see: Germany

Nuremberg:
  bg: Нюрнберг
  cs: Norimberk
  da: Nürnberg
  de: Nürnberg
  el: Νυρεμβέργη
  en: Nuremberg
  es: Núremberg
  et: Nürnberg
  fi: Nürnberg
  fr: Nuremberg
  ga: Nuremberg
  hr: Nürnberg
  hu: Nürnberg
  it: Norimberga
  lt: Niurnbergas
  lv: Nirnberga
  mt: Nuremberg
  nl: Neurenberg
  pl: Norymberga
  pt: Nuremberga
  ro: Nürnberg
  sk: Norimberg
  sl: Nürnberg
  sv: Nürnberg
  see: Germany

Bremen:
  bg: Бремен
  cs: Brémy
  da: Bremen
  de: Bremen
  el: Βρέμη
  en: Bremen
  es: Bremen
  et: Bremen
  fi: Bremen
  fr: Brême
  ga: Bremen
  hr: Bremen
  hu: Bréma
  it: Brema
  lt: Brėmenas
  lv: Brēmene
  mt: Bremen
  nl: Bremen
  pl: Brema
  pt: Bremen
  ro: Bremen
  sk: Brémy
  sl: Bremen
  sv: Bremen
  see: Germany

Hanover:
  bg: Хановер
  cs: Hannover
  da: Hannover
  de: Hannover
  el: Ανόβερο
  en: Hanover
  es: Hannover
  et: Hannover
  fi: Hannover
  fr: Hanovre
  ga: Hanover
  hr: Hannover
  hu: Hannover
  it: Hannover
  lt: Hanoveris
  lv: Hannovere
  mt: Hanover
  nl: Hannover
  pl: Hanower
  pt: Hanôver
  ro: Hanovra
  sk: Hannover
  sl: Hannover
  sv: Hannover
  see: Germany

Jena:
  bg: Йена
  cs: Jena
  da: Jena
  de: Jena
  el: Ιένα
  en: Jena
  es: Jena
  et: Jena
  fi: Jena
  fr: Iéna
  ga: Jena
  hr: Jena
  hu: Jena
  it: Jena
  lt: Jena
  lv: Jēna
  mt: Jena
  nl: Jena
  pl: Jena
  pt: Jena
  ro: Jena
  sk: Jena
  sl: Jena
  sv: Jena
  see: Germany

Ulm:
  bg: Улм
  cs: Ulm
  da: Ulm
  de: Ulm
  el: Ουλμ
  en: Ulm
  es: Ulm
  et: Ulm
  fi: Ulm
  fr: Ulm
  ga: Ulm
  hr: Ulm
  hu: Ulm
  it: Ulm
  lt: Ulmas
  lv: Ulma
  mt: Ulm
  nl: Ulm
  pl: Ulm
  pt: Ulm
  ro: Ulm
  sk: Ulm
  sl: Ulm
  sv: Ulm
  see: Germany

Salzburg:
  bg: Залцбург
  cs: Salcburk
  da: Salzburg
  de: Salzburg
  el: Σάλτσμπουργκ
  en: Salzburg
  es: Salzburgo
  et: Salzburg
  fi: Salzburg
  fr: Salzbourg
  ga: Salzburg
  hr: Salzburg
  hu: Salzburg
  it: Salisburgo
  lt: Zalcburgas
  lv: Zalcburga
  mt: Salzburg
  nl: Salzburg
  pl: Salzburg
  pt: Salzburgo
  ro: Salzburg
  sk: Salzburg
  sl: Salzburg
  sv: Salzburg
  see: Austria

Graz:
  bg: Грац
  cs: Štýrský Hradec
  da: Graz
  de: Graz
  el: Γκρατς
  en: Graz
  es: Graz
  et: Graz
  fi: Graz
  fr: Graz
  ga: Graz
  hr: Graz
  hu: Graz
  it: Graz
  lt: Gracas
  lv: Grāca
  mt: Graz
  nl: Graz
  pl: Graz
  pt: Graz
  ro: Graz
  sk: Graz
  sl: Gradec, Graz
  sv: Graz
  see: Austria

Zurich:
  bg: Цюрих
  cs: Curych
  da: Zürich
  de: Zürich
  el: Ζυρίχη
  en: Zurich
  es: Zúrich
  et: Zürich
  fi: Zürich
  fr: Zurich
  ga: Zurich
  hr: Zürich
  hu: Zürich
  it: Zurigo
  lt: Ciurichas
  lv: Cīrihe
  mt: Zurich
  nl: Zürich
  pl: Zurych
  pt: Zurique
  ro: Zürich
  sk: Zürich
  sl: Zürich
  sv: Zürich
  see: Switzerland

Geneva:
  bg: Женева
  cs: Ženeva
  da: Genève
  de: Genf
  el: Γενεύη
  en: Geneva
  es: Ginebra
  et: Genf
  fi: Geneve
  fr: Genève
  ga: an Ghinéiv
  hr: Ženeva
  hu: Genf
  it: Ginevra
  lt: Ženeva
  lv: Ženēva
  mt: Ġinevra
  nl: Genève
  pl: Genewa
  pt: Genebra
  ro: Geneva
  sk: Ženeva
  sl: Ženeva
  sv: Genève
  see: Switzerland

Turin:
  bg: Торино
  cs: Turín
  da: Torino
  de: Turin
  el: Τορίνο
  en: Turin
  es: Turín
  et: Torino
  fi: Torino
  fr: Turin
  ga: Turin
  hr: Torino
  hu: Torino
  it: Torino
  lt: Turinas
  lv: Turīna
  mt: Turin
  nl: Turin
  pl: Turyn
  pt: Turim
  ro: Torino
  sk: Turín
  sl: Torino
  sv: Turin
  see: Italy

Naples:
  bg: Неапол
  cs: Neapol
  da: Napoli
  de: Neapel
  el: Νάπολη
  en: Naples
  es: Nápoles
  et: Napoli
  fi: Napoli
  fr: Naples
  ga: Naples
  hr: Napulj
  hu: Nápoly
  it: Napoli
  lt: Neapolis
  lv: Neapole
  mt: Napli
  nl: Napels
  pl: Neapol
  pt: Nápoles
  ro: Napoli
  sk: Neapol
  sl: Neapelj
  sv: Neapel
  see: Italy

Florence:
  bg: Флоренция
  cs: Florencie
  da: Firenze
  de: Florenz
  el: Φλωρεντία
  en: Florence
  es: Florencia
  et: Firenze
  fi: Firenze
  fr: Florence
  ga: Florence
  hr: Firenca
  hu: Firenze
  it: Firenze
  lt: Florencija
  lv: Florence
  mt: Firenze
  nl: Florence
  pl: Florencja
  pt: Florença
  ro: Florența
  sk: Florencia
  sl: Firence
  sv: Florens
  see: Italy

Venice:
  bg: Венеция
  cs: Benátky
  da: Venedig
  de: Venedig
  el: Βενετία
  en: Venice
  es: Venecia
  et: Veneetsia
  fi: Venetsia
  fr: Venise
  ga: an Veinéis
  hr: Venecija
  hu: Velence
  it: Venezia
  lt: Venecija
  lv: Venēcija
  mt: Venezja
  nl: Venetië
  pl: Wenecja
  pt: Veneza
  ro: Veneția
  sk: Benátky
  sl: Benetke
  sv: Venedig
  see: Italy

Bologna:
  bg: Болоня
  cs: Boloňa
  da: Bologna
  de: Bologna
  el: Μπολόνια
  en: Bologna
  es: Bolonia
  et: Bologna
  fi: Bologna
  fr: Bologne
  ga: Bologna
  hr: Bologna
  hu: Bologna
  it: Bologna
  lt: Bolonija
  lv: Boloņa
  mt: Bologna
  nl: Bologna
  pl: Bolonia
  pt: Bolonha
  ro: Bologna
  sk: Bologna
  sl: Bologna
  sv: Bologna
  see: Italy

Bari:
  bg: Бари
  cs: Bari
  da: Bari
  de: Bari
  el: Μπάρι
  en: Bari
  es: Bari
  et: Bari
  fi: Bari
  fr: Bari
  ga: Bari
  hr: Bari
  hu: Bari
  it: Bari
  lt: Baris
  lv: Bari
  mt: Bari
  nl: Bari
  pl: Bari
  pt: Bari
  ro: Bari
  sk: Bari
  sl: Bari
  sv: Bari
  see: Italy

Porto:
  bg: Порто
  cs: Porto
  da: Porto
  de: Porto
  el: Πόρτο
  en: Porto, Oporto
  es: Oporto
  et: Porto
  fi: Porto
  fr: Porto
  ga: Porto
  hr: Porto
  hu: Porto
  it: ?Porto
  lt: Portas
  lv: Porto
  mt: Oporto
  nl: Porto
  pl: Porto
  pt: ?Porto
  ro: Porto
  sk: Porto
  sl: Porto
  sv: Porto
  see: Portugal

Amsterdam:
  bg: Амстердам
  cs: Amsterdam
  da: Amsterdam
  de: Amsterdam
  el: Άμστερνταμ
  en: Amsterdam
  es: Ámsterdam
  et: Amsterdam
  fi: Amsterdam
  fr: Amsterdam
  ga: Amstardam
  hr: Amsterdam
  hu: Amsterdam
  it: Amsterdam
  lt: Amsterdamas
  lv: Amsterdama
  mt: Amsterdam
  nl: Amsterdam
  pl: Amsterdam
  pt: Amesterdão
  ro: Amsterdam
  sk: Amsterdam
  sl: Amsterdam
  sv: Amsterdam
  see: Netherlands

Rotterdam:
  bg: Ротердам
  cs: Rotterdam
  da: Rotterdam
  de: Rotterdam
  el: Ρότερνταμ
  en: Rotterdam
  es: Róterdam
  et: Rotterdam
  fi: Rotterdam
  fr: Rotterdam
  ga: Rotterdam
  hr: Rotterdam
  hu: Rotterdam
  it: Rotterdam
  lt: Roterdamas
  lv: Roterdama
  mt: Rotterdam
  nl: Rotterdam
  pl: Rotterdam
  pt: Roterdão
  ro: Rotterdam
  sk: Rotterdam
  sl: Rotterdam
  sv: Rotterdam
  see: Netherlands

Ghent:
  bg: Гент
  cs: Gent
  da: Gent
  de: Gent
  el: Γάνδη
  en: Ghent
  es: Gante
  et: Gent
  fi: Gent
  fr: Gand
  ga: Ghent
  hr: Gent
  hu: Gent
  it: Gand
  lt: Gentas
  lv: Gente
  mt: Ghent
  nl: Gent
  pl: Gandawa
  pt: Gante
  ro: Gent
  sk: Gent
  sl: Gent
  sv: Gent
  see: Belgium

Gothenburg:
  bg: Гьотеборг
  cs: Göteborg
  da: Göteborg
  de: Göteborg
  el: Γκέτεμποργκ
  en: Gothenburg
  es: Gotemburgo
  et: Göteborg
  fi: Göteborg
  fr: Göteborg
  ga: Gothenburg
  hr: Göteborg
  hu: Göteborg
  it: Göteborg
  lt: Geteborgas
  lv: Gēteborga
  mt: Gothenburg
  nl: Göteborg
  pl: Göteborg
  pt: Gotemburgo
  ro: Göteborg
  sk: Göteborg
  sl: Göteborg
  sv: Göteborg
  see: Sweden

Gdansk:
  bg: Гданск
  cs: Gdaňsk
  da: Gdansk
  de: Danzig
  el: Γκντανσκ
  en: Gdansk
  es: Gdansk
  et: Gdansk
  fi: Gdansk
  fr: Gdańsk
  ga: Gdansk
  hr: Gdansk
  hu: Gdansk
  it: Danzica
  lt: Gdanskas
  lv: Gdaņska
  mt: Gdansk
  nl: Gdansk
  pl: Gdańsk
  pt: Gdansk
  ro: Gdansk
  sk: Gdansk
  sl: Gdansk
  sv: Gdańsk
  see: Poland

Wroclaw:
  bg: Вроцлав
  cs: Vratislav
  da: Wroclaw
  de: Breslau
  el: Βρότσλαβ
  en: Wroclaw
  es: Breslavia
  et: Wroclaw
  fi: Wroclaw
  fr: Wroclaw
  ga: Wroclaw
  hr: Wroclaw
  hu: Boroszló
  it: Breslavia
  lt: Vroclavas
  lv: Vroclava
  mt: Wroclaw
  nl: Wroclaw
  pl: Wrocław
  pt: Wroclaw
  ro: Wroclaw
  sk: Vroclav
  sl: Wroclaw
  sv: Wroclaw
  see: Poland

Lodz:
  bg: Лодз
  cs: Lodž
  da: Lodz
  de: Lodz
  el: Λοτζ
  en: Lodz
  es: Lodz
  et: Lodz
  fi: Lodz
  fr: Lodz
  ga: Lodz
  hr: Lodz
  hu: Lodz
  it: Lodz
  lt: Lodzė
  lv: Lodza
  mt: Lodz
  nl: Lodz
  pl: ?Łódź
  pt: Lodz
  ro: Lodz
  sk: Lodž
  sl: Lodz
  sv: Lodz
  see: Poland

Brno:
  bg: Бърно
  cs: Brno
  da: Brno
  de: Brünn
  el: Μπρνο
  en: Brno
  es: Brno
  et: Brno
  fi: Brno
  fr: Brno
  ga: Brno
  hr: Brno
  hu: Brünn, Brno
  it: Brno
  lt: Brno
  lv: Brno
  mt: Brno
  nl: Brno
  pl: Brno
  pt: Brno
  ro: Brno
  sk: Brno
  sl: Brno
  sv: Brno
  see: Czechia

Bratislava:
  bg: Братислава
  cs: Bratislava
  da: Bratislava
  de: Pressburg, Bratislava
  el: Μπρατισλάβα
  en: Bratislava
  es: Bratislava
  et: Bratislava
  fi: Bratislava
  fr: Bratislava
  ga: Bratislava
  hr: Bratislava
  hu: Pozsony
  it: Bratislava
  lt: Bratislava
  lv: Bratislava
  mt: Bratislava
  nl: Bratislava
  pl: Bratysława
  pt: Bratislava
  ro: Bratislava
  sk: Bratislava
  sl: Bratislava
  sv: Bratislava
  see: Slovakia

Ljubljana:
  bg: Любляна
  cs: Lublaň
  da: Ljubljana
  de: Laibach, Ljubljana
  el: Λιουμπλιάνα
  en: Ljubljana
  es: Liubliana
  et: Ljubljana
  fi: Ljubljana
  fr: Ljubljana
  ga: Ljubljana
  hr: Ljubljana
  hu: Ljubljana
  it: Lubiana
  lt: Liubliana
  lv: Ļubļana
  mt: Ljubljana
  nl: Ljubljana
  pl: Lublana
  pt: Ljubljana
  ro: Ljubljana
  sk: Ľubľana
  sl: Ljubljana
  sv: Ljubljana
  see: Slovenia

Zagreb:
  bg: Загреб
  cs: Záhřeb
  da: Zagreb
  de: Zagreb
  el: Ζάγκρεμπ
  en: Zagreb
  es: Zagreb
  et: Zagreb
  fi: Zagreb
  fr: Zagreb
  ga: Zagreb
  hr: Zagreb
  hu: Zágráb
  it: Zagabria
  lt: Zagrebas
  lv: Zagreba
  mt: Zagreb
  nl: Zagreb
  pl: Zagrzeb
  pt: Zagreb
  ro: Zagreb
  sk: Záhreb
  sl: Zagreb
  sv: Zagreb
  see: Croatia

Sofia:
  bg: София
  cs: Sofie
  da: Sofia
  de: Sofia
  el: Σόφια
  en: Sofia
  es: Sofía
  et: Sofia
  fi: Sofia
  fr: Sofia
  ga: Sofia
  hr: Sofija
  hu: Szófia
  it: Sofia
  lt: Sofija
  lv: Sofija
  mt: Sofia
  nl: Sofia
  pl: Sofia
  pt: Sófia
  ro: Sofia
  sk: Sofia
  sl: Sofija
  sv: Sofia
  see: Bulgaria

Thessaloniki:
  bg: Солун
  cs: Soluň
  da: Thessaloniki
  de: Thessaloniki
  el: Θεσσαλονίκη
  en: Thessaloniki
  es: Tesalónica
  et: Thessaloniki
  fi: Thessaloniki
  fr: Thessalonique
  ga: Thessaloniki
  hr: Solun
  hu: Szaloniki
  it: Salonicco
  lt: Salonikai
  lv: Saloniki
  mt: Thessaloniki
  nl: Thessaloniki
  pl: Saloniki
  pt: Salónica
  ro: Salonic
  sk: Solún
  sl: Solun
  sv: Thessaloniki
  see: Greece

Tallinn:
  bg: Талин
  cs: Tallin
  da: Tallinn
  de: Tallinn
  el: Ταλίν
  en: Tallinn
  es: Tallin
  et: Tallinn
  fi: Tallinna
  fr: Tallinn
  ga: Tallinn
  hr: Tallinn
  hu: Tallinn
  it: Tallinn
  lt: Talinas
  lv: Tallina
  mt: Tallinn
  nl: Tallinn
  pl: Tallinn
  pt: Talim
  ro: Tallinn
  sk: Tallinn
  sl: Talin
  sv: Tallinn
  see: Estonia

Riga:
  bg: Рига
  cs: Riga
  da: Riga
  de: Riga
  el: Ρίγα
  en: Riga
  es: Riga
  et: Riia
  fi: Riika
  fr: Riga
  ga: Ríge
  hr: Riga
  hu: Riga
  it: Riga
  lt: Ryga
  lv: Rīga
  mt: Riga
  nl: Riga
  pl: Ryga
  pt: Riga
  ro: Riga
  sk: Riga
  sl: Riga
  sv: Riga
  see: Latvia

Vilnius:
  bg: Вилнюс
  cs: Vilnius
  da: Vilnius
  de: Wilna, Vilnius
  el: Βίλνιους
  en: Vilnius
  es: Vilna
  et: Vilnius
  fi: Vilna
  fr: Vilnius
  ga: Vilnius
  hr: Vilnius
  hu: Vilnius
  it: Vilnius
  lt: Vilnius
  lv: Viļņa
  mt: Vilnius
  nl: Vilnius
  pl: Wilno
  pt: Vílnius
  ro: Vilnius
  sk: Vilnius
  sl: Vilnius
  sv: Vilnius
  see: Lithuania

Leeds:
  bg: Лийдс
  cs: Leeds
  da: Leeds
  de: Leeds
  el: Λιντς
  en: Leeds
  es: Leeds
  et: Leeds
  fi: Leeds
  fr: Leeds
  ga: Leeds
  hr: Leeds
  hu: Leeds
  it: Leeds
  lt: Lidsas
  lv: Līdsa
  mt: Leeds
  nl: Leeds
  pl: Leeds
  pt: Leeds
  ro: Leeds
  sk: Leeds
  sl: Leeds
  sv: Leeds
  see: United Kingdom
