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
  el: γεωγραφία, γεωγραφικός, γεωγραφικός χώρος
  en: geography, geographic, geospatial
  es: geografía, geográfico
  et: geograafia, geograafiline, geograafilise
  fi: maantiede, maantieteellinen, maantieteen, maantieteellisen
  fr: géographie, géographique
  ga: tíreolaíocht, geografach, tíreolaíoch, tíreolaíochta
  hr: geografija, zemljopis, geografski
  hu: földrajz, földrajzi
  it: geografia, geografico
  lt: geografija, geografinis, geografas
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

map:
  general: true
  bg: ?карта, ?карти, картография, карта на града, картографски
  cs: mapa, mapy, kartografie, plán města, mapový, mapka, mapek
  da: ?kort, landkort, kortlægning, kortmateriale, Google Maps, bykort, kartografi
  de: Karte, Landkarte, Kartografie, Karten, Karten und Pläne, Google Maps
  el: χάρτης, χάρτες, χαρτογραφία, χαρτογράφηση, χαρτογραφικός
  en: map, maps, mapping, cartography, city map, street map
  es: mapa, mapas, cartografía, cartográfico, plano de la ciudad, mapas digitales
  et: kaart, kaardid, kaardistamine, kartograafia, kaardistama, maakaart
  fi: kartta, kartat, kartoitus, karttoja, Google Maps, opaskartta, kartoituksen
  fr: carte géographique, cartographie, plan de ville, cartes, carte, ?plan
  ga: léarscáil, léarscáileanna, cartagrafaíocht, mapa, mapaí, léarscáile
  hr: ?karta, zemljovid, kartografija, plan grada, mapa grada, kartografski
  hu: térkép, térképek, térképészet, Google Maps, atlasztérkép, térképészeti
  it: mappa, carta geografica, cartografia, cartina, piantina, pianta della città
  lt: žemėlapis, žemėlapiai, kartografija, kartografavimas
  lv: ?karte, ?kartes, kartogrāfija, kartes Latvija, Latvijas karte, kartēšana, ?karšu
  mt: mappa, mapep, kartografija, map
  nl: kaart, landkaart, cartografie, plattegrond, Google Maps, kaartmateriaal
  pl: mapa, mapy, kartografia, plan miasta, mapka, kartograficzny, mapek
  pt: mapa, mapas, cartografia, mapa da cidade, planta da cidade, mapas digitais
  ro: hartă, hărți, cartografie, hartă oraș
  sk: mapa, mapy, kartografia, plán mesta, mapový, kartografií
  sl: zemljevid, ?karta, kartografija, karta mesta, kartografski
  sv: karta, kartor, kartografi, Google Maps, kartbild, kartan
  see: geodata, interactive map, topographic map

interactive map:
  bg: интерактивна карта, онлайн карта, Google Maps, карта онлайн
  cs: interaktivní mapa, online mapa, mapový portál, mapy online, Google Maps, Mapy.cz
  da: interaktivt kort, onlinekort, webkort, digitalt kort, kortviser, kort på nettet
  de: interaktive Karte, Onlinekarte, Webkarte, Kartenviewer, Webmap, Online-Karten, digitale Karte
  el: διαδραστικός χάρτης, διαδικτυακός χάρτης, online χάρτης, ψηφιακός χάρτης, Google Maps
  en: interactive map, web map, online map, map viewer, Google Maps
  es: mapa interactivo, visor cartográfico, visor de mapas, Google Maps
  et: interaktiivne kaart, kaardirakendus, veebikaart, online kaart, Google Maps, kaardirakendused, veebikaardi
  fi: interaktiivinen kartta, karttapalvelu, verkkokartta, digitaalinen kartta, nettikartta
  fr: carte interactive, carte en ligne, visualiseur cartographique, Google Maps
  ga: léarscáil idirghníomhach, léarscáil ar líne, Google Maps, léarscáileanna ar líne
  hr: interaktivna karta, internetska karta, preglednik karata, Google Maps, karta online
  hu: interaktív térkép, online térkép, webtérkép, digitális térkép, térképnézegető
  it: mappa interattiva, mappa online, visualizzatore cartografico, Google Maps
  lt: interaktyvus žemėlapis, internetinis žemėlapis, žemėlapių naršyklė, žemėlapis internete, Google žemėlapiai
  lv: interaktīvā karte, tiešsaistes karte, karšu pārlūks, karte internetā, Google Maps, Balticmaps, tiešsaistes karšu
  mt: mappa interattiva, mappa online, Google Maps, mapep onlajn
  nl: interactieve kaart, online kaart, kaartviewer, digitale kaart, webkaart, ?viewer
  pl: mapa interaktywna, mapa internetowa, przeglądarka map, mapy online, Google Maps
  pt: mapa interativo, visualizador de mapas, webmap, Google Maps
  ro: hartă interactivă, hartă online, Google Maps
  sk: interaktívna mapa, online mapa, mapový prehliadač, Google Maps, mapy online
  sl: interaktivni zemljevid, spletni zemljevid, pregledovalnik kart, Google Maps, spletna karta
  sv: interaktiv karta, webbkarta, karttjänst, karttittare, digital karta, kartor på nätet, kartvisare
  see: map, map service, geoportal

topographic map:
  bg: топографска карта
  cs: topografická mapa, základní mapa
  da: topografisk kort, Danmarkskort, vandrekort, topografi
  de: topografische Karte, Topografie, Landeskarte, Wanderkarten, topographische Karte
  el: τοπογραφικός χάρτης, τοπογραφία, τοπογραφικό διάγραμμα
  en: topographic map, topography, ordnance survey map
  es: mapa topográfico, topografía, mapa IGN
  et: topograafiline kaart, topograafia, põhikaart, põhikaardi
  fi: topografinen kartta, maastokartta, peruskartta, retkeilykartta, ulkoilukartta
  fr: carte topographique, topographie, carte IGN, IGN TOP25, Géoportail IGN
  ga: léarscáil thopagrafach, topagrafaíocht, topagrafaíochta
  hr: topografska karta, topografija
  hu: topográfiai térkép, domborzati térkép, turistatérkép, túratérkép
  it: carta topografica, topografia, carta tecnica regionale, CTR, mappa topografica
  lt: topografinis žemėlapis, topografija
  lv: topogrāfiskā karte, topogrāfija
  mt: mappa topografika, topografija
  nl: topografische kaart, topografie, wandelkaart, topokaart
  pl: mapa topograficzna, topografia
  pt: carta topográfica, carta militar, topografia, mapa topográfico
  ro: hartă topografică, topografie, plan topografic
  sk: topografická mapa, topografia, základná mapa, topografií
  sl: topografska karta, topografija, državna topografska karta
  sv: topografisk karta, topografi, terrängkarta, fjällkarta, vandringskarta, orienteringskarta
  see: map, elevation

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
  see: map, map service

thematic map:
  bg: тематична карта, атлас
  cs: tematická mapa, atlas
  da: temakort, atlas
  de: thematische Karte, Themenkarte, Atlas
  el: θεματικός χάρτης, άτλας
  en: thematic map, atlas, choropleth map
  es: mapa temático, atlas, mapa coroplético
  et: teemakaart, atlas, teemakaardi
  fi: teemakartta, kartasto, atlas, atlaksen
  fr: carte thématique, atlas, carte choroplèthe
  ga: léarscáil théamach, atlas, atlais
  hr: tematska karta, atlas
  hu: tematikus térkép, atlasz
  it: carta tematica, mappa tematica, atlante
  lt: teminis žemėlapis, atlasas
  lv: tematiskā karte, atlants
  mt: mappa tematika, atlas
  nl: thematische kaart, themakaart, atlas
  pl: mapa tematyczna, atlas, kartogram
  pt: mapa temático, carta temática, atlas
  ro: hartă tematică, atlas
  sk: tematická mapa, atlas
  sl: tematska karta, atlas
  sv: temakarta, tematisk karta, atlas
  see: map, visualisation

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
  bg: географска информационна система, ГИС, GIS, QGIS, ArcGIS
  cs: geografický informační systém, GIS, QGIS, ArcGIS, geoinformatika
  da: geografisk informationssystem, GIS, QGIS, ArcGIS, GIS-program
  de: Geoinformationssystem, GIS, Geoinformatik, QGIS, ArcGIS, GIS-Software
  el: γεωγραφικό σύστημα πληροφοριών, GIS, ΓΣΠ, QGIS, ArcGIS
  en: geographic information system, GIS, GIS software, QGIS, ArcGIS
  es: sistema de información geográfica, SIG, GIS, QGIS, ArcGIS
  et: geoinfosüsteem, GIS, QGIS, ArcGIS
  fi: paikkatietojärjestelmä, GIS, paikkatieto-ohjelmisto, QGIS, ArcGIS
  fr: système d'information géographique, SIG, géomatique, QGIS, ArcGIS, logiciel SIG
  ga: córas faisnéise geografaí, GIS
  hr: geografski informacijski sustav, GIS, geoinformatika, QGIS, ArcGIS
  hu: térinformatika, geoinformációs rendszer, GIS, térinformatikai rendszer, QGIS, ArcGIS, térinformatikai
  it: sistema informativo geografico, sistema informativo territoriale, GIS, SIT, QGIS, ArcGIS, software GIS
  lt: geografinė informacinė sistema, GIS, QGIS, ArcGIS
  lv: ģeogrāfiskā informācijas sistēma, ĢIS, QGIS, ArcGIS
  mt: sistema ta' informazzjoni ġeografika, GIS, QGIS, ArcGIS
  nl: geografisch informatiesysteem, GIS, QGIS, ArcGIS, GIS-software
  pl: system informacji geograficznej, GIS, geoinformatyka, oprogramowanie GIS, QGIS, ArcGIS
  pt: sistema de informação geográfica, SIG, QGIS, ArcGIS, GIS
  ro: sistem informatic geografic, GIS, QGIS, ArcGIS, SIG
  sk: geografický informačný systém, GIS, QGIS, ArcGIS
  sl: geografski informacijski sistem, GIS, QGIS, ArcGIS, geoinformatika
  sv: geografiskt informationssystem, GIS, QGIS, ArcGIS, GIS-program
  see: geodata, spatial analysis, map

geoportal:
  bg: геопортал, инфраструктура за пространствена информация
  cs: geoportál, infrastruktura prostorových dat, INSPIRE
  da: geoportal, infrastruktur for geografisk information, INSPIRE
  de: Geoportal, Geodateninfrastruktur, GDI, INSPIRE
  el: γεωπύλη, υποδομή γεωχωρικών πληροφοριών, INSPIRE, geodata.gov.gr
  en: geoportal, spatial data infrastructure, SDI, INSPIRE
  es: geoportal, infraestructura de datos espaciales, INSPIRE, visor SIG
  et: geoportaal, ruumiandmete taristu, INSPIRE, geoportaali
  fi: paikkatietoinfrastruktuuri, paikkatietoikkuna, geoportaali, INSPIRE
  fr: géoportail, infrastructure de données géographiques, INSPIRE, portail cartographique, portail SIG, directive INSPIRE
  ga: geothairseach, bonneagar sonraí spásúla, INSPIRE
  hr: geoportal, infrastruktura prostornih podataka, INSPIRE
  hu: geoportál, téradat-infrastruktúra, INSPIRE, téradat-infrastruktúrai
  it: geoportale, infrastruttura dati territoriali, INSPIRE, portale cartografico
  lt: geoportalas, erdvinės informacijos infrastruktūra, INSPIRE
  lv: ģeoportāls, telpiskās informācijas infrastruktūra, INSPIRE
  mt: ġeoportal, infrastruttura ta' data spazjali, INSPIRE
  nl: geoportaal, geodata-infrastructuur, INSPIRE
  pl: geoportal, infrastruktura informacji przestrzennej, INSPIRE
  pt: geoportal, infraestrutura de dados espaciais, INSPIRE, SNIG, portal de mapas, geoportais
  ro: geoportal, infrastructură de date spațiale, INSPIRE, geoportalul ANCPI, portal de hărți
  sk: geoportál, infraštruktúra priestorových informácií, INSPIRE
  sl: geoportal, infrastruktura za prostorske informacije, INSPIRE
  sv: geodataportal, infrastruktur för rumslig information, INSPIRE
  see: geodata, interactive map, data portal

map service:
  bg: картографска услуга, WMS
  cs: mapová služba, WMS, WMTS, mapových služeb
  da: korttjeneste, WMS, WMTS
  de: Kartendienst, Geodienst, Darstellungsdienst, WMS
  el: υπηρεσία χαρτών, υπηρεσία απεικόνισης, WMS
  en: map service, web map service, ?WMS, map tiles
  es: servicio de mapas, servicio de visualización, WMS
  et: kaarditeenus, vaatamisteenus, WMS, kaardikiht, kaarditeenused, vaatamisteenused
  fi: karttarajapinta, katselupalvelu, WMS
  fr: service de cartes, service de visualisation, flux WMS, WMTS, WMS, tuiles cartographiques
  ga: seirbhís léarscáile, WMS
  hr: usluga pregleda karata, kartografski servis, WMS
  hu: térképszolgáltatás, megjelenítő szolgáltatás, WMS
  it: servizio di mappe, servizio di visualizzazione, WMS, servizi WMS, WMTS
  lt: žemėlapių paslauga, peržiūros paslauga, WMS
  lv: karšu pakalpojums, skatīšanās pakalpojums, WMS
  mt: servizz tal-mapep, WMS
  nl: kaartdienst, kaartservice, viewservice, WMS
  pl: usługa mapowa, usługa przeglądania, WMS, WMTS
  pt: serviço de mapas, serviço de visualização, WMS
  ro: serviciu de hărți, serviciu de vizualizare, WMS
  sk: mapová služba, zobrazovacia služba, WMS, mapových služieb
  sl: kartografska storitev, storitev pregledovanja, WMS, kartografske storitve
  sv: visningstjänst, kartvisningstjänst, WMS, WMTS
  see: interactive map, feature service, base map

feature service:
  bg: услуга за изтегляне на пространствени данни, WFS
  cs: stahovací služba prostorových dat, WFS
  da: geodatatjeneste, WFS, objekttjeneste
  de: Downloaddienst für Geodaten, WFS, Featuredienst
  el: υπηρεσία τηλεφόρτωσης γεωχωρικών δεδομένων, WFS
  en: feature service, web feature service, WFS, vector data
  es: servicio de descarga de datos espaciales, WFS, datos vectoriales
  et: ruumiandmete allalaadimisteenus, WFS, vektorandmed, ruumiandmete allalaadimisteenused
  fi: paikkatiedon latauspalvelu, WFS, vektoriaineisto
  fr: service de téléchargement géographique, flux WFS, données vectorielles, WFS
  ga: seirbhís gnéithe, WFS
  hr: usluga preuzimanja prostornih podataka, WFS, vektorski podaci
  hu: letöltő szolgáltatás téradatokhoz, WFS, vektoros adatok
  it: servizio di scaricamento dati territoriali, WFS, dati vettoriali
  lt: erdvinių duomenų atsisiuntimo paslauga, WFS, vektoriniai duomenys
  lv: telpisko datu lejupielādes pakalpojums, WFS, vektordati
  mt: servizz tat-tniżżil ta' data spazjali, WFS
  nl: downloadservice geodata, WFS, vectordata
  pl: usługa pobierania danych przestrzennych, WFS, dane wektorowe
  pt: serviço de descarregamento de dados geográficos, WFS, dados vetoriais
  ro: serviciu de descărcare date spațiale, WFS, date vectoriale
  sk: sťahovacia služba priestorových údajov, WFS, vektorové údaje
  sl: storitev prenosa prostorskih podatkov, WFS, vektorski podatki
  sv: nedladdningstjänst för geodata, WFS, vektordata
  see: map service, geodata, application programming interface

spatial analysis:
  bg: пространствен анализ, геоанализ
  cs: prostorová analýza, geoprostorová analýza
  da: rumlig analyse, geografisk analyse
  de: räumliche Analyse, Standortanalyse, Geoanalyse
  el: χωρική ανάλυση, γεωχωρική ανάλυση
  en: spatial analysis, geospatial analysis, location intelligence
  es: análisis espacial, análisis geoespacial, inteligencia de ubicación
  et: ruumianalüüs, ruumiline analüüs, ruumianalüüsi
  fi: paikkatietoanalyysi, spatiaalinen analyysi
  fr: analyse spatiale, géomarketing, analyse géospatiale
  ga: anailís spásúil, anailís gheospásúil
  hr: prostorna analiza, geoprostorna analiza
  hu: térbeli elemzés, térinformatikai elemzés
  it: analisi spaziale, analisi geospaziale, geomarketing
  lt: erdvinė analizė, geoerdvinė analizė
  lv: telpiskā analīze, ģeotelpiskā analīze
  mt: analiżi spazjali
  nl: ruimtelijke analyse, locatieanalyse
  pl: analiza przestrzenna, analizy lokalizacji, geomarketing
  pt: análise espacial, análise geoespacial
  ro: analiză spațială, analiză geospațială
  sk: priestorová analýza, geopriestorová analýza
  sl: prostorska analiza, geoprostorska analiza
  sv: rumslig analys, geografisk analys, GIS-analys
  see: geographic information system, data analysis

address:
  bg: адрес, адреси, адресен регистър, адресен, адресни
  cs: adresa, adresy, adresní místo, RÚIAN, adresní
  da: adresse, adresseregister, ?DAR, adresseliste, bopæl, adressedata, adresseregistre
  de: Adresse, Anschrift, Adressdaten, Hauskoordinaten, Wohnadresse
  el: διεύθυνση, διευθύνσεις, ταχυδρομική διεύθυνση, οδός και αριθμός
  en: address, addresses, postal address, address register
  es: dirección postal, direcciones, callejero, ?domicilio
  et: aadress, aadressid, aadressiandmed, aadressiotsing kaardil
  fi: osoite, osoitteet, osoiterekisteri, kotiosoite, osoitetiedot
  fr: adresse, adresses, base adresse nationale, base adresse
  ga: seoladh, seoltaí, seoladh poist
  hr: adresa, adrese, registar adresa, adresni
  hu: ?cím, ?címek, postai cím, címjegyzék, lakcímek, címadatok
  it: indirizzo, indirizzi, numeri civici, stradario, ?vie, ANNCSU
  lt: adresas, adresai, adresų registras
  lv: adrese, adreses, adrešu reģistrs
  mt: indirizz, indirizzi
  nl: adres, adressen, basisregistratie adressen, BAG, woonadres, adresgegevens, adressenbestand
  pl: adres, adresy, punkt adresowy
  pt: endereço, endereços, morada, moradas, direção postal
  ro: adresă, adrese, nomenclator stradal, străzi și numere
  sk: adresa, adresy, register adries, adresný, adries
  sl: ?naslov, ?naslovi, register naslovov, hišni naslov
  sv: adress, adresser, adressregister, hemadress, adresslista, adressdata
  see: postcode, street name, geocoding

postcode:
  bg: пощенски код
  cs: poštovní směrovací číslo, PSČ, směrovací číslo, směrovacích čísel
  da: postnummer, postnumre, postnummerliste, postdistrikt
  de: Postleitzahl, PLZ, Postleitzahlengebiet
  el: ταχυδρομικός κώδικας, ΤΚ
  en: postcode, postal code, zip code
  es: código postal, códigos postales, CP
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
  nl: postcode, postcodes, postcodegebied, postcodelijst, postnummer
  pl: kod pocztowy, kody pocztowe
  pt: código postal, CEP
  ro: cod poștal, coduri poștale
  sk: poštové smerovacie číslo, PSČ
  sl: poštna številka
  sv: postnummer, postnummerområde, postnummerlista, postnummersök
  see: address

street name:
  bg: име на улица, наименование на улица, списък на улиците, списък улици, номер на къща
  cs: název ulice, seznam ulic, názvy ulic, ulice města, číslo popisné, čísla domů
  da: vejnavn, gadenavn, vejnavne, husnummer, husnumre, vejnavneliste
  de: Straßenname, Straßenverzeichnis, Straßennamen, Hausnummer, Straßennamenverzeichnis, Straßenliste
  el: όνομα οδού, ονοματοδοσία οδών, οδωνύμια, ονόματα δρόμων, ονομασίες οδών
  en: street name, street directory, house number, street index, road names, list of streets
  es: nombre de calle, callejero municipal, número de portal, número de calle
  et: tänavanimi, tänavanimed, majanumber, tänavate nimed, majanumbri
  fi: kadunnimi, kadunnimet, talonumero, katuosoite
  fr: nom de rue, noms de rues, numéro de rue, odonymie, numéros de rue, dénomination des voies
  ga: sráidainm, ainmneacha sráide, uimhir tí
  hr: naziv ulice, imena ulica, kućni broj, ulice u gradu, popis ulica
  hu: utcanév, utcanevek, utcajegyzék, házszám, utcajegyzékek, közterületnév, házszámok
  it: nome della via, toponomastica stradale, elenco vie, numero civico, nomi delle vie, nomi delle strade, stradario vie, toponomastica
  lt: gatvės pavadinimas, gatvių pavadinimai, namo numeris, gatvių sąrašas
  lv: ielas nosaukums, ielu nosaukumi, mājas numurs, ielu saraksts
  mt: isem it-triq, ismijiet tat-toroq
  nl: straatnaam, straatnamen, huisnummer, stratenregister
  pl: nazwa ulicy, nazwy ulic, wykaz ulic, numer domu, ulice miasta, nazewnictwo ulic, numeracja domów
  pt: nome de rua, toponímia urbana, número de porta, nomes de ruas
  ro: denumire stradă, nume de străzi, număr poștal, denumiri de străzi, nume de stradă, nomenclator străzi
  sk: názov ulice, názvy ulíc, zoznam ulíc, súpisné číslo, ulice mesta, číslo domu, orientačné číslo
  sl: ime ulice, imena ulic, hišna številka, ulice v mestu, seznam ulic
  sv: gatunamn, gatuadress, husnummer, husnumret, gator
  see: address, road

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
  fr: toponyme, toponymie, noms de lieux, nom de lieu, lieu-dit, lieux-dits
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
  en: geocoding, geocoder, address search, address validation
  es: geocodificación, geolocalización de direcciones, validación de direcciones, geocodificar, buscador de direcciones, geolocalizar direcciones
  et: geokodeerimine, aadressiotsing, geokodeerimise
  fi: geokoodaus, osoitehaku, geokoodauksen, osoitehaun
  fr: géocodage, géocodeur, recherche d'adresse, géocoder, géolocaliser une adresse, autocomplétion d'adresse
  ga: geochódú, cuardach seoltaí, geochódaithe
  hr: geokodiranje, pretraživanje adresa
  hu: geokódolás, címkeresés
  it: geocodifica, ricerca indirizzi, geocoding, georeferenziazione, geolocalizzare indirizzo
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
  see: address, coordinates, place

coordinates:
  bg: координати, географски координати, географска дължина, GPS координати, географска ширина
  cs: souřadnice, zeměpisné souřadnice, zeměpisná šířka, GPS souřadnice, zeměpisná délka, zeměpisných šířek, zeměpisných délek
  da: koordinater, breddegrad, længdegrad, GPS-koordinater
  de: Koordinaten, Breitengrad, Längengrad, geografische Koordinaten, GPS-Koordinaten, Breiten- und Längengrad
  el: συντεταγμένες, γεωγραφικό πλάτος, γεωγραφικό μήκος, γεωγραφικές συντεταγμένες
  en: coordinates, latitude, longitude, GPS coordinates
  es: coordenadas, latitud, longitud geográfica, coordenadas GPS, longitud y latitud
  et: koordinaadid, laiuskraad, pikkuskraad, koordinaat
  fi: koordinaatit, leveysaste, pituusaste, GPS-koordinaatit
  fr: coordonnées géographiques, latitude, longitude, coordonnées GPS
  ga: comhordanáidí, domhanleithead, domhanfhad
  hr: koordinate, geografska širina, geografska dužina, GPS koordinate
  hu: koordináták, szélességi fok, hosszúsági fok, GPS-koordináta
  it: coordinate geografiche, latitudine, longitudine, coordinate, coordinate GPS
  lt: koordinatės, geografinė platuma, geografinė ilguma, koordinatė, koordinačių
  lv: koordinātas, ģeogrāfiskais platums, ģeogrāfiskais garums
  mt: koordinati, latitudni, lonġitudni
  nl: coördinaten, breedtegraad, lengtegraad, GPS-coördinaten, XY-coördinaten
  pl: współrzędne geograficzne, współrzędne, szerokość geograficzna, długość geograficzna, koordynaty, współrzędne GPS
  pt: coordenadas, latitude, longitude, coordenadas GPS, coordenadas geográficas
  ro: coordonate, latitudine, longitudine, coordonate GPS
  sk: súradnice, zemepisné súradnice, zemepisná šírka, GPS súradnice, zemepisná dĺžka, zemepisných šírok
  sl: koordinate, zemljepisna širina, zemljepisna dolžina, GPS koordinate
  sv: koordinater, latitud, longitud, GPS-koordinater, koordinat, longitud och latitud
  see: coordinate reference system, place, satellite navigation

coordinate reference system:
  bg: координатна система, картна проекция
  cs: souřadnicový systém, kartografické zobrazení, S-JTSK, ETRS89
  da: koordinatsystem, kortprojektion, ETRS89, UTM, WGS84
  de: Koordinatenreferenzsystem, Koordinatensystem, Kartenprojektion, ETRS89, UTM, WGS84
  el: σύστημα αναφοράς συντεταγμένων, χαρτογραφική προβολή, ΕΓΣΑ87, WGS84
  en: coordinate reference system, map projection, EPSG, ETRS89
  es: sistema de referencia de coordenadas, proyección cartográfica, ETRS89, UTM, WGS84
  et: koordinaatsüsteem, kaardiprojektsioon, L-EST97
  fi: koordinaattijärjestelmä, karttaprojektio, ETRS-TM35FIN
  fr: système de coordonnées, projection cartographique, Lambert 93, WGS84, système géodésique
  ga: córas tagartha comhordanáidí, teilgean léarscáile
  hr: koordinatni sustav, kartografska projekcija, HTRS96
  hu: koordináta-rendszer, térképi vetület, EOV
  it: sistema di riferimento, proiezione cartografica, sistema di coordinate, WGS84, Gauss-Boaga
  lt: koordinačių sistema, kartografinė projekcija, LKS-94
  lv: koordinātu sistēma, kartogrāfiskā projekcija, LKS-92
  mt: sistema ta' referenza ta' koordinati, projezzjoni tal-mappa
  nl: coördinatenstelsel, kaartprojectie, rijksdriehoekstelsel, RD-coördinaten, Lambert 72, WGS84
  pl: układ współrzędnych, odwzorowanie kartograficzne, PUWG 1992
  pt: sistema de coordenadas, projeção cartográfica, PT-TM06, WGS84, sistema de referência, UTM
  ro: sistem de coordonate, proiecție cartografică, Stereo 70
  sk: súradnicový systém, kartografické zobrazenie, S-JTSK
  sl: koordinatni sistem, kartografska projekcija, D96
  sv: koordinatsystem, kartprojektion, referenssystem, SWEREF 99, koordinatsystemet, WGS84
  see: coordinates, surveying

cadastre:
  bg: кадастър, кадастрална карта, кадастрален, КАИС, скица на имот, кадастри, кадастрални
  cs: katastr nemovitostí, katastr, katastrální mapa, katastrální, nahlížení do katastru
  da: matrikel, matrikelkort, matrikler, ejendomsoplysninger
  de: Liegenschaftskataster, Kataster, Katasteramt, ALKIS, Katasterplan, Katasterkarte, Katasterauszug
  el: κτηματολόγιο, κτηματολογικό διάγραμμα, κτηματολογικός, εθνικό κτηματολόγιο, ΚΑΕΚ
  en: cadastre, cadastral map, cadastral data
  es: catastro, mapa catastral, catastral, referencia catastral, sede del catastro, parcelario
  et: maakataster, kataster, katastrikaart, katastritunnus, maaregister, katastrikaardi
  fi: kiinteistörekisteri, kiinteistöjaotus, kiinteistörekisterikartta, kiinteistötunnus, kiinteistötiedot, kiinteistörekisteriote, kiinteistöjaotuksen
  fr: cadastre, plan cadastral, cadastral
  ga: cadastar, léarscáil chadastrach
  hr: katastar, katastarski plan, katastar nekretnina, katastarski, uređena zemlja, izvod iz katastra
  hu: kataszter, kataszteri térkép, ingatlan-nyilvántartási térkép, helyrajziszám-térkép, ingatlantérkép
  it: catasto, mappa catastale, catastale, catasto terreni, catasto fabbricati
  lt: nekilnojamojo turto kadastras, kadastras, kadastro žemėlapis, kadastriniai matavimai
  lv: kadastrs, kadastra karte, nekustamā īpašuma kadastrs
  mt: katast, mappa katastali
  nl: kadaster, kadastrale kaart, kadastrale gegevens, kadasterkaart, kadastraal
  pl: kataster, ewidencja gruntów, ewidencja gruntów i budynków, mapa ewidencyjna, katastralny, EGiB, katastru
  pt: cadastro predial, carta cadastral, cadastro, BUPi, cadastral, cadastro do território
  ro: cadastru, plan cadastral, cadastral, număr cadastral, cadastru general, intabulare
  sk: kataster nehnuteľností, kataster, katastrálna mapa, katastrálny, kataster online, ZBGIS, katastru
  sl: kataster nepremičnin, kataster, zemljiški kataster, katastrski, kataster online, prostorski portal
  sv: fastighetsregister, fastighetskarta, fastighetsindelning, fastighetsbeteckning, fastighetsinformation, fastighetsregistret
  see: land parcel, land registry, real estate

land parcel:
  bg: поземлен имот, парцел, парцели, номер на имот, УПИ
  cs: parcela, pozemek, pozemky, číslo parcely, parcelní
  da: jordstykke, matrikelnummer, ?grund, grundstykke, matrikelnumre, skel
  de: Flurstück, Grundstück, Parzelle, Flurkarte, Flurstücksnummer
  el: οικόπεδο, γεωτεμάχιο, αγροτεμάχια, γεωτεμάχια
  en: land parcel, parcel of land, ?plot, property boundary, plot of land, piece of land
  es: parcela, parcela catastral, terreno, finca
  et: katastriüksus, maatükk, krunt, krundid, maatükid, katastriüksused
  fi: tontti, palsta, kiinteistöraja, maa-alue, tontin rajat, kiinteistön rajat
  fr: parcelle, parcelle cadastrale, terrain
  ga: dáileacht talún, píosa talún, suíomh tí, suímh
  hr: katastarska čestica, zemljište, parcela, broj čestice
  hu: telek, földrészlet, helyrajzi szám, parcella, telkek, telekhatár, földterület
  it: particella catastale, terreno, lotto di terreno, mappale, particelle, ?lotto, foglio e mappale, particella
  lt: žemės sklypas, sklypas
  lv: zemes vienība, zemesgabals, zemes gabals, zemes robežas
  mt: biċċa art, plott, plots, għalqa għall-bejgħ
  nl: perceel, kadastraal perceel, kavel, percelen, perceelgrens, stuk grond, perceelnummer
  pl: działka, działka ewidencyjna, ?grunt, działki, parcela, działek, granice działki
  pt: parcela, ?terreno, lote de terreno, artigo matricial, prédio rústico, lote, lotes
  ro: parcelă, teren, lot de teren, terenuri, ?lot, loturi de teren, tarla
  sk: parcela, pozemok, pozemky, číslo parcely, parcelný, parciel
  sl: parcela, zemljišče, zemljiška parcela, številka parcele
  sv: tomt, markområde, fastighetsgräns, fastighetsgränser, markbit
  see: cadastre, land registry

land registry:
  bg: имотен регистър, собственост върху земята, нотариален акт, собственост на имот
  cs: vlastnictví nemovitostí, pozemková kniha, list vlastnictví, výpis z katastru
  da: tingbog, tinglysning, ejerskab af jord, tinglyst, ejeroplysninger, skøde
  de: Grundbuch, Grundeigentum, Grundbuchamt, Grundbuchauszug
  el: υποθηκοφυλακείο, ιδιοκτησία γης
  en: land registry, land register, land ownership, title register, who owns land, land title
  es: registro de la propiedad, titularidad de fincas, nota simple
  et: kinnistusraamat, maaomand, kinnistusraamatu
  fi: lainhuuto, kiinteistöjen omistus, lainhuuto- ja kiinnitysrekisteri, kiinteistön omistaja, lainhuutotodistus, maanomistus, lainhuudon, maarekisteri
  fr: publicité foncière, livre foncier, propriété foncière, conservation des hypothèques, cadastre propriétaire, registre foncier
  ga: clárlann na talún, úinéireacht talún
  hr: zemljišna knjiga, gruntovnica, vlasništvo nekretnina, ZK izvadak, vlasnički list, izvadak iz gruntovnice
  hu: földhivatal, ingatlan-nyilvántartás, tulajdoni lap, ingatlan tulajdonosa, TAKARNET
  it: conservatoria, registro immobiliare, visura catastale, proprietà fondiaria, visura ipotecaria, proprietari terreni
  lt: nekilnojamojo turto registras, žemės nuosavybė, Registrų centras, NTR išrašas
  lv: zemesgrāmata, zemes īpašums
  mt: reġistru tal-artijiet, sjieda tal-art
  nl: grondeigendom, eigendomsakte, kadastrale eigendomsinformatie
  pl: księga wieczysta, księgi wieczyste, własność gruntów, numer księgi wieczystej, EKW, ksiąg wieczystych
  pt: registo predial, propriedade fundiária, caderneta do terreno, conservatória do registo predial, certidão predial, registo de imóveis, conservatória
  ro: carte funciară, extras de carte funciară, proprietate funciară, extras CF, intabulare teren, OCPI
  sk: list vlastníctva, pozemková kniha, vlastníctvo pôdy, výpis z katastra
  sl: zemljiška knjiga, lastništvo zemljišč, zemljiškoknjižni izpisek, ZK izpisek
  sv: lagfart, markägande, inskrivningsregister, fastighetsägare, ägarbyte fastighet
  see: cadastre, real estate, land parcel

boundary:
  bg: ?граница, административна граница, административно деление, държавна граница, граници на общини
  cs: ?hranice, správní hranice, administrativní členění, hranice obce, hranice krajů
  da: ?grænse, administrativ inddeling, kommunegrænser, regionsgrænser
  de: ?Grenze, Verwaltungsgrenzen, Gemeindegrenzen, Verwaltungsgebiete, Stadtgrenze, Landesgrenze, Grenzverlauf
  el: ?όρια, διοικητικά όρια, διοικητική διαίρεση, σύνορα, όρια δήμων
  en: boundary, administrative boundaries, administrative division, borders, municipal boundaries
  es: límites administrativos, división administrativa, términos municipales, frontera, límites municipales, deslinde
  et: ?piir, halduspiirid, haldusjaotus, vallapiir
  fi: hallinnolliset rajat, kuntarajat, hallinnollinen aluejako, ?raja, maakuntarajat
  fr: limites administratives, contours des communes, découpage administratif, frontière, limites communales, contours, périmètre communal
  ga: teorainn, teorainneacha riaracháin, roinnt riaracháin
  hr: ?granica, administrativne granice, administrativna podjela, državna granica, granice općina
  hu: ?határ, közigazgatási határok, közigazgatási beosztás, megyehatár, településhatár
  it: confini amministrativi, confine, limiti amministrativi, suddivisione amministrativa, confini comunali, limite comunale
  lt: ?ribos, administracinės ribos, administracinis suskirstymas, savivaldybių ribos, valstybės siena
  lv: robeža, administratīvās robežas, administratīvais iedalījums
  mt: konfini, konfini amministrattivi, fruntiera
  nl: ?grens, bestuurlijke grenzen, gemeentegrenzen, provinciegrenzen, landsgrens
  pl: ?granica, granice administracyjne, podział administracyjny, granica państwa, granice gmin
  pt: limites administrativos, divisão administrativa, CAOP, fronteira, limites de concelho, limites dos municípios, limites de freguesias
  ro: limite administrative, graniță, diviziune administrativă, frontieră
  sk: ?hranica, správne hranice, administratívne členenie, hranice obce, hranice krajov
  sl: ?meja, upravne meje, občinske meje, državna meja, meje občin
  sv: ?gräns, administrativa gränser, kommungränser, administrativ indelning, kommungräns, gränser, länsgräns
  see: region, municipality

region:
  bg: регион, област, регионален, областен, регионални, областни
  cs: region, ?kraj, regionální, krajský
  da: region, landsdel, regional, ?område
  de: Region, Regierungsbezirk, regional, ?Gebiet, ?Gegend
  el: περιφέρεια, περιφερειακός, διαμέρισμα χώρας
  en: region, regional, NUTS region, federal state
  es: región, comunidad autónoma, regional, CCAA, autonómico
  et: piirkond, regioon, maakond, piirkondlik, maakonnad, piirkonnad
  fi: maakunta, seutukunta, alueellinen, ?alue, seutu, alueellisen, seudun
  fr: région, régional
  ga: réigiún, réigiúnach, réigiúin
  hr: regija, regionalni, županija, županijski
  hu: régió, regionális, vármegye, megye, régiók, ?terület, ?területek
  it: regione, regionale
  lt: regionas, regioninis, apskritis, apskričių
  lv: reģions, reģionāls, plānošanas reģions
  mt: reġjun, reġjonali
  nl: regio, gewest, regionaal, regio's, streek, ?gebied
  pl: region, województwo, regionalny
  pt: região, regional, regiões, regionais
  ro: regiune, regional, regiune de dezvoltare, Transilvania
  sk: región, ?kraj, regionálny, VÚC, krajský
  sl: regija, statistična regija, regionalni
  sv: region, regional, ?landskap, ?område, ?områden
  see: province, boundary, country

province:
  bg: окръг, провинция, област административна
  cs: okres, provincie, okresní
  da: ?amt, provins, distrikt, provinser
  de: Landkreis, Provinz, ?Bezirk, Bundesland, Kanton, ?Kreis
  el: ?νομός, επαρχία, περιφερειακή ενότητα
  en: province, county, district
  es: provincia, comarca, diputación, provincial
  et: provints, ringkond, ringkonna
  fi: lääni, provinssi
  fr: ?département, province, arrondissement, départemental, ?canton
  ga: contae, cúige, ceantar, contaetha, cúigí, ceantair
  hr: kotar, provincija
  hu: ?járás, tartomány
  it: provincia, città metropolitana, circondario, provinciale
  lt: rajonas, provincija
  lv: rajons, province, apriņķis
  mt: provinċja, distrett
  nl: provincie, district, provincies, provinciaal, arrondissement
  pl: powiat, ?prowincja, powiatowy
  pt: distrito, província, concelho
  ro: județ, provincie, județean, județene
  sk: okres, provincia, okresný, provincií
  sl: okraj, pokrajina, provinca, okrožje
  sv: ?län, provins, distrikt, landsting, provinser
  see: region, municipality, boundary

country:
  bg: ?държава, страна, държави
  cs: ?stát, ?země, státy
  da: land, lande, stat, nation
  de: ?Land, Staat, ?Länder, Staaten, Nation
  el: χώρα, κράτος, χώρες, έθνος
  en: country, countries, nation, ?state
  es: país, países, ?estado, naciones
  et: riik, riigid, ?maa, kodumaa
  fi: ?maa, valtio, maat, kansakunta
  fr: pays, ?état, nation
  ga: tír, tíortha, ?stát, náisiún, tíre, náisiúin
  hr: država, ?zemlja, države
  hu: ország, országok, állam, nemzet, államok, nemzetek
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

Europe:
  bg: Европа, европейски, континент
  cs: Evropa, evropský, kontinent, evropské země
  da: Europa, europæisk, kontinent, EU-lande, europæiske lande
  de: Europa, europäisch, Kontinent, europaweit, EU-weit
  el: Ευρώπη, ευρωπαϊκός, ήπειρος, ευρωπαϊκές χώρες
  en: Europe, European, continent
  es: Europa, europeo, continente, continental
  et: Euroopa, manner, euroopalik
  fi: Eurooppa, eurooppalainen, maanosa, EU-maat, eurooppalaisen
  fr: Europe, européen, continent, UE 27
  ga: an Eoraip, Eorpach, mór-roinn
  hr: Europa, europski, kontinent
  hu: Európa, európai, kontinens, EU-országok, európai országok
  it: Europa, europeo, continente, continentale
  lt: Europa, europinis, žemynas, europietiškas
  lv: Eiropa, Eiropas, kontinents, eiropeisks
  mt: Ewropa, Ewropew, kontinent
  nl: Europa, Europees, continent, Europese landen, EU-landen
  pl: Europa, europejski, kontynent, unijny, europejskiego
  pt: Europa, europeu, continente, europeus, continental
  ro: Europa, european, continent, europeni
  sk: Európa, európsky, kontinent
  sl: Evropa, evropski, celina
  sv: Europa, europeisk, kontinent, världsdel, EU-länder
  see: European Union, country

city:
  general: true
  bg: град, градски, градове, столица, градче, мегаполис
  cs: město, městský, města, hlavní město, městečko, velkoměsto, městeček
  da: ?by, byer, hovedstad, købstad, storby, bymidte, centrum
  de: Stadt, Städte, städtisch, Hauptstadt, Großstadt, Innenstadt, ?Zentrum
  el: πόλη, πόλεις, αστικός, πρωτεύουσα, κωμόπολη
  en: city, town, urban, capital city, town centre, city centre
  es: ciudad, ciudades, capital de provincia, urbano, urbana, centro ciudad, capitales
  et: linn, linnad, pealinn, linnaline, linnalise
  fi: kaupunki, kaupungit, pääkaupunki, ?keskusta, kaupunkikeskusta, suurkaupunki, pääkaupungin
  fr: ville, villes, urbain, capitale, citadin, villes moyennes
  ga: cathair, baile mór, cathracha, uirbeach, bailte, cathrach
  hr: grad, gradovi, gradski, glavni grad, gradić, metropola, velegrad
  hu: város, főváros, nagyváros, belváros, városközpont, ?központ, városközpontok
  it: città, urbano, ?capitale, capoluogo, metropoli, centro storico
  lt: miestas, miestai, miesto, sostinė, miestelis
  lv: pilsēta, pilsētas, galvaspilsēta, pilsētiņa
  mt: belt, bliet, urban, kapitali, ibliet
  nl: stad, steden, stedelijk, hoofdstad, binnenstad, ?centrum, hoofdsteden
  pl: miasto, miasta, miejski, stolica, miasteczko, mieście, metropolia
  pt: cidade, cidades, urbano, capital do país, urbana, centro da cidade, capitais
  ro: oraș, orașe, urban, capitală, centrul orașului, ?centru vechi, municipii
  sk: mesto, mestá, mestský, hlavné mesto, mestečko, veľkomesto, hlavných miest
  sl: mesto, mesta, mestni, glavno mesto, mestece, velemesto
  sv: stad, tätort, huvudstad, storstad, ?centrum, innerstad, storstäder
  see: municipality, city district, metropolitan area

city district:
  bg: квартал, градски район, квартали, микрорайон, жилищен комплекс
  cs: městská část, čtvrť, městský obvod, sídliště
  da: bydel, kvarter, bydele, boligområde
  de: Stadtteil, Stadtbezirk, Ortsteil, ?Quartier, Stadtviertel, Viertel, Kiez
  el: συνοικία, γειτονιά, δημοτική ενότητα, γειτονιές, συνοικίες
  en: city district, neighbourhood, borough, ?quarter, neighborhood, city quarter
  es: barrio, distrito municipal, barrios, distritos, vecindario
  et: linnaosa, asum, linnaosad, linnajagu
  fi: kaupunginosa, kaupunginosat, asuinalue, lähiö, kortteli
  fr: quartier, quartiers, arrondissement municipal
  ga: comharsanacht, ceantar cathrach, comharsanachtaí
  hr: gradska četvrt, kvart, mjesni odbor, četvrt
  hu: városrész, kerület, városnegyed, kerületek, lakótelep, városnegyedek
  it: quartiere, rione, quartieri, circoscrizione, municipi di Roma, zone della città, NIL, nuclei di identità locale
  lt: seniūnija, mikrorajonas, miesto rajonas, kvartalas
  lv: apkaime, pilsētas rajons, mikrorajons
  mt: kwartier, viċinat, viċinati, lokalità, lokalitajiet
  nl: wijk, ?buurt, stadsdeel, wijken, stadswijk, deelgemeente, buurtindeling, wijkindeling, buurtgrenzen
  pl: dzielnica, osiedle, dzielnice, ?rejon
  pt: bairro, freguesia, bairros, vizinhança, zona da cidade
  ro: cartier, ?sector, cartiere, sectoare, zonă din oraș
  sk: mestská časť, štvrť, mestské časti, sídlisko
  sl: mestna četrt, četrtna skupnost, soseska, krajevna skupnost, četrt, naselje v mestu
  sv: stadsdel, stadsdelar, ?kvarter, stadsområde, bostadsområde
  see: city, municipality

village:
  bg: село, села, населено място, селце, селски район
  cs: vesnice, vesnický, osada, ves
  da: landsby, landsbyer, lille by, småby
  de: Dorf, Dörfer, Ortschaft, ?Siedlung, ländlicher Ort
  el: χωριό, χωριά, οικισμός, κοινότητα χωριού
  en: village, villages, settlement, hamlet
  es: ?pueblo, aldea, núcleo de población, pedanía
  et: küla, külad, asula, alevik
  fi: kylä, kylät, taajama, kirkonkylä
  fr: village, villages, hameau, bourg, villageois, villages de France
  ga: sráidbhaile, sráidbhailte, lonnaíocht, bailte fearainn, lonnaíochta
  hr: selo, sela, naselje, seoski
  hu: falu, falvak, község, falusi
  it: villaggio, borgo, ?frazione, borghi, paesino
  lt: kaimas, kaimai, gyvenvietė, kaimelis, gyvenviečių
  lv: ciems, ciemi, apdzīvota vieta, ciemats, pagasts
  mt: raħal, irħula
  nl: dorp, dorpen, ?kern, dorpskern, gehucht
  pl: wieś, wsie, miejscowość, wioska, sołectwo, wiosek
  pt: aldeia, aldeias, ?vila, ?lugar, lugarejo, aldeamento, povoação
  ro: sat, sate, localitate, sătesc, localități, sătean, comune
  sk: dedina, dediny, osada, dedinský, obce a dediny
  sl: ?vas, vasi, naselje, vaški, vasica
  sv: ?by, byar, småort, samhälle på landet, landsbygdsort
  see: rural development, city, municipality

metropolitan area:
  bg: агломерация, метрополен район, крайградска зона
  cs: aglomerace, metropolitní oblast, příměstská oblast, předměstí
  da: hovedstadsområde, storbyområde, byområde, forstad
  de: Metropolregion, Ballungsraum, Agglomeration, Stadtregion
  el: μητροπολιτική περιοχή, πολεοδομικό συγκρότημα, προάστιο, προάστια
  en: metropolitan area, urban area, conurbation, suburb, outskirts, metropolis
  es: área metropolitana, aglomeración urbana, conurbación, metropolitano, afueras, periferia, extrarradio
  et: linnastu, linnapiirkond, eeslinn, äärelinn, linnapiirkonna
  fi: metropolialue, pääkaupunkiseutu, kaupunkiseutu, esikaupunki, pääkaupunkiseudun, kaupunkiseudun
  fr: métropole, agglomération, aire urbaine, banlieue, agglo, intercommunalité, EPCI
  ga: ceantar cathrach mór, limistéar uirbeach, bruachbhaile
  hr: aglomeracija, urbano područje, predgrađe
  hu: agglomeráció, nagyvárosi térség, külváros
  it: area metropolitana, area urbana, conurbazione, periferia, hinterland, periferie
  lt: aglomeracija, metropolinis regionas, priemiestis, priemiesčiai
  lv: aglomerācija, metropoles areāls, priekšpilsēta, Pierīga, piepilsēta
  mt: żona metropolitana, żona urbana, subborg
  nl: grootstedelijk gebied, agglomeratie, stadsregio, voorstad, voorsteden
  pl: obszar metropolitalny, aglomeracja, przedmieście
  pt: área metropolitana, área urbana, subúrbio, arredores, periferia
  ro: zonă metropolitană, aglomerare urbană, suburbie, periferie
  sk: aglomerácia, metropolitná oblasť, predmestie, aglomerácií
  sl: metropolitansko območje, mestno območje, predmestje, predmestij
  sv: storstadsområde, storstadsregion, förort, förstad
  see: city, region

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
  hu: ?hely, helyszín, helymeghatározás, ?fekvés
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
  see: coordinates, address, point of interest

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
  bg: разстояние, дължина, близост, километри, ?близо, ?далеч
  cs: vzdálenost, ?délka, nejbližší, kilometry, ?daleko, ?blízko
  da: afstand, ?længde, nærmeste, kilometer, tæt på
  de: Entfernung, Distanz, nächstgelegen, Umkreis, ?Kilometer, in meiner Nähe, ?Umgebung
  el: απόσταση, εγγύτητα, πλησιέστερος, κοντινότερος, χιλιόμετρα
  en: distance, nearest, proximity, near me
  es: distancia, cercanía, cerca de mí, kilometraje
  et: kaugus, vahemaa, lähim, kilomeeter, kaugused
  fi: etäisyys, välimatka, lähin, lähellä minua, kilometri, matkan pituus, etäisyydet
  fr: distance, proximité, à proximité, kilométrage, ?proche
  ga: achar, fad slí, cóngaracht, gar dom, ciliméadar, míle slí
  hr: udaljenost, blizina, najbliži, kilometri, blizu, daleko
  hu: távolság, közelség, legközelebbi, hozzám közel, környéken, kilométer
  it: distanza, vicinanza, più vicino, chilometraggio
  lt: atstumas, artimiausias, nuotolis, arčiausiai, kilometrai
  lv: attālums, tuvums, tuvākais, kilometri, tuvu man
  mt: distanza, viċinanza, kilometri
  nl: afstand, nabijheid, dichtstbijzijnde, in mijn buurt, dichtbij, kilometer
  pl: odległość, dystans, najbliższy, kilometry, ?blisko, ?daleko
  pt: distância, proximidade, perto de mim, ?perto, quilómetros de distância
  ro: distanță, proximitate, cel mai apropiat, ?aproape, kilometri distanță
  sk: vzdialenosť, dĺžka trasy, najbližší, kilometre, ?ďaleko, ?blízko
  sl: razdalja, oddaljenost, najbližji, kilometri, daljava, blizu
  sv: avstånd, närhet, närmaste, nära mig, kilometer, ?omgivning
  see: place, route planning

surface area:
  bg: площ, повърхност, квадратни метри, квадратура, декари, хектар
  cs: rozloha, ?plocha, výměra, metry čtvereční, hektar, plocha pozemku
  da: areal, fladeareal, kvadratmeter, hektar, kvadratkilometer, m2
  de: ?Fläche, Flächengröße, Quadratkilometer, Hektar, Quadratmeter, Flächenberechnung
  el: έκταση, εμβαδόν, επιφάνεια, τετραγωνικά μέτρα, στρέμματα, εκτάρια
  en: surface area, land area, square kilometres, hectares, square metres, acres
  es: superficie, extensión territorial, hectáreas, hectárea, metros cuadrados, m2
  et: pindala, hektar, ruutmeeter
  fi: pinta-ala, hehtaari, neliömetri, neliökilometri, neliöt
  fr: superficie, surface, hectares, mètres carrés, m2, ha
  ga: achar dromchla, achar talún, heicteár, acra, heicteáir, méadar cearnach
  hr: ?površina, hektar, kvadratni metri, kvadratura
  hu: terület nagysága, területnagyság, hektár, négyzetméter, négyzetkilométer, alapterület, alapterületek
  it: superficie, ?estensione, ettari, metri quadri, mq
  lt: plotas, plotas hektarais, kvadratiniai metrai, hektarai
  lv: platība, platība hektāros, hektāri, kvadrātmetri
  mt: erja tas-superfiċje, ettari, metri kwadri, tomna
  nl: oppervlakte, hectare, vierkante kilometer, vierkante meter, m2, oppervlak
  pl: powierzchnia, pole powierzchni, hektary, metraż, metr kwadratowy, ?obszar
  pt: superfície, área em hectares, extensão territorial, hectares, metros quadrados, m2, ?áreas
  ro: suprafață, hectare, întindere, suprafețe, metri pătrați, hectar, mp
  sk: rozloha, výmera, ?plocha, metre štvorcové, hektár
  sl: ?površina, površina ozemlja, hektar, kvadratni metri, kvadratura
  sv: areal, landareal, ytareal, hektar, ?yta, kvadratmeter, kvadratkilometer
  see: land parcel, land use

elevation:
  bg: надморска височина, височина, релеф
  cs: nadmořská výška, výškopis, reliéf, nadmořská, výška nad mořem, nadmořských výšek
  da: ?højde, terrænhøjde, højdedata, meter over havet, højdepunkt
  de: ?Höhe, Höhendaten, Geländehöhe, Relief, Meereshöhe, Höhenmeter, ?hoch
  el: υψόμετρο, υψομετρία, ανάγλυφο, ύψος εδάφους
  en: elevation, altitude, height above sea level, terrain, ?height, ascent
  es: altitud, elevación, altimetría, relieve, ?altura, metros de altitud, desnivel
  et: kõrgus merepinnast, kõrgusandmed, reljeef, kõrgus
  fi: ?korkeus, maaston korkeus, korkeustiedot, metriä merenpinnasta, korkeustieto, ?korkeuden
  fr: altitude, altimétrie, relief, dénivelé, profil altimétrique
  ga: airde, ingearchló, tír-raon
  hr: nadmorska visina, visina terena, reljef
  hu: tengerszint feletti magasság, domborzat, magasság, domborzati
  it: altitudine, quota altimetrica, altimetria, ?rilievo, ?quota, altezza sul mare, dislivello
  lt: aukštis virš jūros lygio, altitudė, reljefas, aukštis, altitudžių, aukščio
  lv: augstums virs jūras līmeņa, reljefs, augstuma dati, augstums
  mt: ?għoli, elevazzjoni, altitudni
  nl: ?hoogte, hoogtegegevens, reliëf, AHN, hoogteligging, NAP-hoogte, zeeniveau
  pl: wysokość nad poziomem morza, ukształtowanie terenu, rzeźba terenu, wysokość, n.p.m
  pt: altitude, altimetria, relevo, ?altura, desnível
  ro: altitudine, elevație, relief, ?înălțime
  sk: nadmorská výška, výškopis, reliéf, nadmorských výšok
  sl: nadmorska višina, višina terena, relief
  sv: höjd över havet, höjddata, terräng, ?höjd, meter över havet
  see: digital terrain model, topographic map, mountain

digital terrain model:
  bg: цифров модел на терена, цифров модел на релефа
  cs: digitální model terénu, digitální model reliéfu, DMR, výškový model
  da: digital terrænmodel, højdemodel, danmarks højdemodel, DHM
  de: digitales Geländemodell, DGM, Höhenmodell, digitales Oberflächenmodell
  el: ψηφιακό μοντέλο εδάφους, ψηφιακό υψομετρικό μοντέλο, DEM, DTM, ψηφιακό μοντέλο υψομέτρων
  en: digital terrain model, digital elevation model, DEM, digital surface model
  es: modelo digital del terreno, modelo digital de elevaciones, MDT, MDE, MDS, modelo del terreno
  et: kõrgusmudel, maapinna kõrgusmudel, digitaalne kõrgusmudel, kõrgusmudeli
  fi: korkeusmalli, maastomalli, digitaalinen korkeusmalli
  fr: modèle numérique de terrain, MNT, modèle numérique d'élévation, MNS, MNE, modèle de terrain, RGE ALTI
  ga: samhail dhigiteach tír-raoin, samhail dhigiteach airde
  hr: digitalni model reljefa, digitalni model terena, DMR
  hu: digitális domborzatmodell, digitális terepmodell, DDM
  it: modello digitale del terreno, DTM, modello digitale di elevazione, DSM, modello del terreno
  lt: skaitmeninis reljefo modelis, skaitmeninis paviršiaus modelis
  lv: digitālais reljefa modelis, digitālais augstuma modelis, digitālais virsmas modelis
  mt: mudell diġitali tat-terren, mudell diġitali tal-elevazzjoni
  nl: hoogtemodel, digitaal terreinmodel, actueel hoogtebestand nederland
  pl: numeryczny model terenu, NMT, numeryczny model pokrycia terenu
  pt: modelo digital do terreno, modelo digital de elevação, MDT, MDE, MDS, modelo do terreno
  ro: model digital al terenului, model digital de elevație, MDT, modelul terenului, MNT
  sk: digitálny model reliéfu, digitálny model terénu, DMR
  sl: digitalni model višin, digitalni model reliefa, DMV
  sv: höjdmodell, terrängmodell, digital höjdmodell, markhöjdmodell
  see: elevation, laser scanning

contour lines:
  bg: хоризонтали, изохипси
  cs: vrstevnice
  da: højdekurver, højdekurve
  de: Höhenlinien, Isohypsen
  el: ισοϋψείς καμπύλες, ισοϋψείς
  en: contour lines, contours, isolines
  es: curvas de nivel, isolíneas
  et: samakõrgusjooned, kõrgusjooned
  fi: korkeuskäyrät, korkeuskäyrä
  fr: courbes de niveau, isolignes
  ga: línte comhairde
  hr: slojnice, izohipse
  hu: szintvonalak, szintvonal
  it: curve di livello, isoipse
  lt: horizontalės, izohipsės
  lv: horizontāles, augstumlīknes
  mt: linji tal-kontorn
  nl: hoogtelijnen, isolijnen
  pl: poziomice, warstwice
  pt: curvas de nível, isolinhas
  ro: curbe de nivel, izohipse
  sk: vrstevnice, vrstevnica
  sl: plastnice, izohipse
  sv: höjdkurvor, nivåkurvor
  see: elevation, topographic map

laser scanning:
  bg: лазерно сканиране, облак от точки, лидар
  cs: laserové skenování, mračno bodů, lidar
  da: laserscanning, punktsky, lidar
  de: Laserscanning, Punktwolke, LiDAR, Airborne Laserscanning
  el: σάρωση λέιζερ, νέφος σημείων, lidar, 3D σάρωση, σάρωση laser
  en: lidar, laser scanning, point cloud
  es: lidar, escaneo láser, nube de puntos, escáner láser
  et: laserskaneerimine, punktipilv, lidar, aerolaserskaneerimine, laserskaneerimise, aerolaserskaneerimise
  fi: laserkeilaus, pistepilvi, lidar, laserkeilauksen
  fr: lidar, nuage de points, balayage laser, lidar HD, scanner laser
  ga: lidar, scanadh léasair, néal pointí
  hr: lasersko skeniranje, oblak točaka, lidar
  hu: lézerszkennelés, pontfelhő, lidar
  it: lidar, scansione laser, nuvola di punti, laser scanner
  lt: lazerinis skenavimas, taškų debesis, lidar
  lv: lāzerskenēšana, punktu mākonis, lidar
  mt: lidar, skennjar bil-lejżer
  nl: laserscanning, puntenwolk, lidar, laseraltimetrie
  pl: skaning laserowy, chmura punktów, lidar, skaner laserowy
  pt: lidar, varrimento laser, nuvem de pontos, scanner laser, nuvens de pontos
  ro: scanare laser, nor de puncte, lidar
  sk: laserové skenovanie, mračno bodov, lidar
  sl: lasersko skeniranje, oblak točk, lidar
  sv: laserskanning, punktmoln, lidar, laserdata
  see: digital terrain model, remote sensing, 3D city model

3D city model:
  bg: 3D модел на град, триизмерен модел
  cs: 3D model města, 3D model budov, trojrozměrný model
  da: 3D-bymodel, 3D-model
  de: 3D-Stadtmodell, 3D-Gebäudemodell, CityGML, 3D-Modell
  el: τρισδιάστατο μοντέλο πόλης, τρισδιάστατο μοντέλο, 3D χάρτης
  en: 3D city model, 3D building model, 3D model, CityGML
  es: modelo 3D de ciudad, modelo 3D, edificios 3D
  et: 3D linnamudel, kolmemõõtmeline mudel, hoonete 3D mudelid
  fi: 3D-kaupunkimalli, kaupunkimalli, 3D-malli
  fr: maquette 3D de ville, modèle 3D, bâtiments 3D
  ga: samhail 3T cathrach, samhail 3T
  hr: 3D model grada, 3D model zgrada, trodimenzionalni model
  hu: 3D városmodell, háromdimenziós modell, 3D épületmodell
  it: modello 3D della città, modello 3D, edifici 3D
  lt: 3D miesto modelis, trimatis modelis
  lv: 3D pilsētas modelis, trīsdimensiju modelis
  mt: mudell 3D tal-belt, mudell 3D
  nl: 3D-stadsmodel, 3D BAG, 3D-model
  pl: model 3D miasta, model 3D budynków, model trójwymiarowy
  pt: modelo 3D da cidade, modelo 3D, edifícios 3D
  ro: model 3D al orașului, model 3D
  sk: 3D model mesta, trojrozmerný model
  sl: 3D model mesta, trirazsežni model
  sv: 3D-stadsmodell, 3D-modell, stadsmodell
  see: building, digital twin, laser scanning

building:
  bg: сграда, сгради, сграден фонд, ?обект, постройка
  cs: budova, budovy, stavby a budovy
  da: bygning, bygninger, BBR, bygningsregister, bygningsdata, bygningsregistre
  de: Gebäude, Gebäudedaten, Hausumringe, Bauwerk, Bauten
  el: κτίριο, κτίρια, κτήριο, κτηρίων, οικοδόμημα
  en: building, buildings, building footprints, building register, edifice, block of flats
  es: edificio, edificios, inmuebles construidos, edificaciones, edificación, bloque de pisos
  et: hoone, hooned, ehitis, ehitisregister, ehitised, EHR
  fi: rakennus, rakennukset, rakennustiedot, rakennuskanta, rakennusrekisteri
  fr: bâtiment, bâtiments, bâti, immeuble, édifice
  ga: foirgneamh, foirgnimh
  hr: zgrada, zgrade, građevina, objekt
  hu: épület, épületek, építmény, épületadatok
  it: edificio, edifici, fabbricato, palazzo, costruzione edificio
  lt: pastatas, pastatai, statinys
  lv: ēka, ēkas, ?būve
  mt: ?bini, binjiet, bini residenzjali, blokka
  nl: gebouw, gebouwen, ?pand, ?panden, gebouwde omgeving, bouwwerk, bebouwing
  pl: budynek, budynki, budowla, gmach, ?obiekt
  pt: edifício, edifícios, prédio, edificado, imóveis construídos
  ro: clădire, clădiri, construcții existente, imobile, ?bloc, blocuri, imobil
  sk: budova, budovy
  sl: stavba, stavbe, zgradba, kataster stavb, objekt
  sv: byggnad, byggnader, byggnadsdata, bebyggelse, byggnadsverk
  see: house, construction, public building

aerial photo:
  bg: въздушна снимка, ортофото, аерофотоснимка, снимки от дрон, снимки от въздуха, аерофото
  cs: letecký snímek, ortofoto, letecké snímky, letecké fotky, fotky z dronu, leteckých fotek
  da: luftfoto, ortofoto, skråfoto, dronefoto, luftbillede
  de: Luftbild, Orthofoto, Luftbilder, Schrägluftbild, Luftaufnahme, Drohnenbilder
  el: αεροφωτογραφία, ορθοφωτοχάρτης, ορθοφωτογραφία, αεροφωτογραφίες, ορθοφωτογραφίες
  en: aerial photo, aerial imagery, orthophoto, orthoimagery, air photo
  es: fotografía aérea, ortofoto, ortofotografía, PNOA, foto aérea, fotos aéreas, vista aérea, vuelo fotogramétrico
  et: aerofoto, ortofoto, aerofotod, droonifoto
  fi: ilmakuva, ortokuva, ilmakuvat, dronekuva, ilmavalokuva
  fr: photo aérienne, orthophoto, photographie aérienne, orthophotographie, vue aérienne, photos aériennes, prises de vue
  ga: aerghrianghraf, íomháineacht ón aer, ortafótó
  hr: zračna snimka, ortofoto, digitalni ortofoto, slike iz zraka, snimke dronom
  hu: légifelvétel, ortofotó, légi fotó, légi felvétel, drónfelvétel, légifotó
  it: foto aerea, ortofoto, fotografia aerea, ortofoto digitale, vista aerea
  lt: aerofotografija, ortofotografija, ortofoto žemėlapis, ortofoto, aerofoto
  lv: aerofotogrāfija, ortofoto, ortofotokarte, aerofoto, ortofotokaršu
  mt: ritratt mill-ajru, ortofoto, ritratti bid-dron
  nl: luchtfoto, orthofoto, luchtfoto's, luchtfoto maken, dronefoto, luchtopname
  pl: zdjęcie lotnicze, ortofotomapa, zdjęcia lotnicze, ortofoto, zdjęcia z drona
  pt: fotografia aérea, ortofoto, ortofotomapa, foto aérea, vista aérea
  ro: fotografie aeriană, ortofotoplan, imagini aeriene, poze aeriene, vedere aeriană, fotografii aeriene, ortofotoplanuri
  sk: letecká snímka, ortofoto, ortofotomozaika, letecké fotky, fotky z dronu, leteckých snímok, leteckých fotiek
  sl: letalski posnetek, ortofoto, aeroposnetek, posnetki z dronom, letalski posnetki, posnetki iz zraka, aeroposnetka
  sv: flygfoto, ortofoto, flygbild, flygbilder, drönarbild, flygfoton
  see: satellite image, map, drone

street view:
  bg: панорамни снимки на улици, панорама, Google Street View, улична панорама
  cs: panoramatické snímky, pohled do ulice, panorama, Google Street View, panoramatu, panoram
  da: gadefoto, panoramabilleder, gadebilleder, Google Street View
  de: Straßenpanorama, Panoramabilder, Straßenbefahrung, Google Street View
  el: πανοραμικές εικόνες δρόμων, πανόραμα, Street View
  en: street view, street-level imagery, panoramic images
  es: imágenes a pie de calle, imágenes panorámicas, vista de calle, Google Street View, fotos de calles
  et: tänavavaade, panoraamfotod, tänavapanoraam, Google Street View
  fi: katunäkymä, panoraamakuvat, katukuva, Google Street View
  fr: vue de rue, images panoramiques, vues immersives, Panoramax, Google Street View, photos de rue
  ga: radharc sráide, íomhánna panorámacha
  hr: panoramske snimke, pogled na ulicu, Google Street View
  hu: utcakép, panorámaképek, utcanézet, Google Street View, utcanézetek
  it: immagini a livello stradale, vista stradale, immagini panoramiche, Google Street View
  lt: gatvės vaizdas, panoraminiai vaizdai, Google Street View
  lv: ielas skats, panorāmas attēli, Google Street View
  mt: veduta tat-triq, stampi panoramiċi, Google Street View
  nl: straatbeeld, panoramabeelden, cyclorama, Google Street View
  pl: widok ulicy, panoramy uliczne, zdjęcia panoramiczne, Google Street View
  pt: vista de rua, imagens panorâmicas, Google Street View, fotos de ruas
  ro: imagini stradale panoramice, vedere stradală, Google Street View
  sk: pohľad na ulicu, panoramatické snímky, Google Street View, panoramatických snímok
  sl: pogled ulice, panoramski posnetki, Google Street View
  sv: gatuvy, gatubilder, panoramabilder, Google Street View
  see: aerial photo, road

satellite image:
  bg: сателитна снимка, сателитни изображения
  cs: satelitní snímek, družicový snímek, satelitní snímky
  da: satellitbillede, satellitbilleder, satellitfoto
  de: Satellitenbild, Satellitenbilder, Satellitendaten, Sentinel, Satellitenaufnahmen, Satellitenfoto
  el: δορυφορική εικόνα, δορυφορικές εικόνες, δορυφορική φωτογραφία
  en: satellite image, satellite imagery, satellite data, Sentinel, satellite photo, satellite view, satellite pictures
  es: imagen de satélite, imágenes satelitales, Sentinel, foto satélite, imágenes de satélite, vista satélite
  et: satelliidipilt, satelliidipildid, satelliidiandmed, satelliidipilte
  fi: satelliittikuva, satelliittikuvat, satelliittidata
  fr: image satellite, imagerie satellitaire, images satellites, Sentinel, photo satellite, vue satellite, photos satellites
  ga: íomhá satailíte, íomháineacht satailíte
  hr: satelitska snimka, satelitske snimke
  hu: műholdkép, műholdfelvétel, műholdas adatok
  it: immagine satellitare, immagini satellitari, Sentinel, foto satellitari, foto satellite, vista satellite
  lt: palydovinis vaizdas, palydovinės nuotraukos, palydoviniai duomenys
  lv: satelītattēls, satelītattēli, satelītdati
  mt: stampa satellitari, immaġni satellitari
  nl: satellietbeeld, satellietbeelden, satellietdata, satellietfoto, satellietfoto's
  pl: zdjęcie satelitarne, zobrazowania satelitarne, dane satelitarne, obrazy satelitarne
  pt: imagem de satélite, imagens de satélite, Sentinel, foto de satélite, vista de satélite
  ro: imagine satelitară, imagini satelitare, imagini din satelit, poze din satelit, vedere din satelit, hartă din satelit
  sk: satelitná snímka, družicová snímka, satelitné snímky, satelitných snímok, družicových snímok
  sl: satelitski posnetek, satelitski posnetki, satelitski podatki
  sv: satellitbild, satellitbilder, satellitdata, satellitfoto, Sentinel
  see: earth observation, satellite, aerial photo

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
  bg: наблюдение на земята, Коперник
  cs: pozorování země, Copernicus
  da: jordobservation, Copernicus
  de: Erdbeobachtung, Copernicus
  el: παρατήρηση της γης, Copernicus, γεωσκόπηση, δορυφορική παρατήρηση, Sentinel
  en: earth observation, EO data, Copernicus
  es: observación de la tierra, Copernicus
  et: maa seire, kaugseireandmed, Copernicus, Sentinel, satelliitseire
  fi: kaukohavainnointi, maan havainnointi, Copernicus, kaukohavainnoinnin
  fr: observation de la terre, Copernicus
  ga: faire na cruinne, Copernicus
  hr: promatranje zemlje, Copernicus
  hu: földmegfigyelés, Copernicus
  it: osservazione della terra, Copernicus
  lt: žemės stebėjimas, Copernicus, Sentinel, palydovinis stebėjimas
  lv: zemes novērošana, Copernicus, Sentinel
  mt: osservazzjoni tad-dinja, Copernicus
  nl: aardobservatie, Copernicus
  pl: obserwacja ziemi, Copernicus
  pt: observação da terra, Copernicus
  ro: observarea pământului, Copernicus
  sk: pozorovanie zeme, Copernicus
  sl: opazovanje zemlje, Copernicus
  sv: jordobservation, Copernicus
  see: satellite image, remote sensing, environmental monitoring

remote sensing:
  bg: дистанционни изследвания, дистанционно сондиране
  cs: dálkový průzkum země, DPZ
  da: fjernmåling, remote sensing
  de: Fernerkundung, Fernerkundungsdaten
  el: τηλεπισκόπηση
  en: remote sensing, multispectral, radar imagery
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
  pl: teledetekcja, fotogrametria
  pt: deteção remota, sensoriamento remoto
  ro: teledetecție
  sk: diaľkový prieskum zeme, DPZ
  sl: daljinsko zaznavanje
  sv: fjärranalys
  see: earth observation, satellite image, laser scanning

satellite navigation:
  bg: сателитна навигация, позициониране, Галилео, GPS, GNSS
  cs: satelitní navigace, určování polohy, GPS, Galileo, GNSS, GPS navigace
  da: satellitnavigation, positionering, GPS, GNSS, Galileo, stedbestemmelse
  de: Satellitennavigation, ?Positionierung, GPS, Galileo, Standortbestimmung, GNSS
  el: δορυφορική πλοήγηση, εντοπισμός θέσης, GPS, στίγμα, Galileo, GNSS
  en: satellite navigation, GPS, GNSS, Galileo, satnav, positioning
  es: navegación por satélite, ?posicionamiento, GPS, GNSS, Galileo, señal GPS
  et: satelliitnavigatsioon, positsioneerimine, GPS, GNSS, asukoha määramine, Galileo, positsioneerimise
  fi: satelliittipaikannus, paikannus, GPS, GNSS, Galileo, satelliittipaikannuksen, paikannuksen
  fr: navigation par satellite, positionnement, GPS, GNSS, Galileo, signal GPS, géopositionnement
  ga: loingseoireacht satailíte, suíomhú, GPS, Galileo, suíomhaithe
  hr: satelitska navigacija, pozicioniranje, GPS, CROPOS, Galileo, GPS navigacija
  hu: műholdas navigáció, műholdas helymeghatározás, GPS, GNSS, Galileo
  it: posizionamento, GPS, GNSS, Galileo, segnale GPS, navigazione satellitare GNSS
  lt: palydovinė navigacija, padėties nustatymas, GPS, LitPOS, Galileo, GNSS
  lv: satelītnavigācija, pozicionēšana, GPS, LatPos, Galileo, GNSS
  mt: navigazzjoni bis-satellita, pożizzjonament, GPS, Galileo, navigatur
  nl: satellietnavigatie, plaatsbepaling, GPS, GNSS, Galileo, locatie bepalen
  pl: nawigacja satelitarna, ?pozycjonowanie, GPS, GNSS, lokalizacja GPS, Galileo
  pt: navegação por satélite, posicionamento, GPS, GNSS, Galileo, sinal GPS
  ro: navigație prin satelit, poziționare, GPS, ROMPOS
  sk: satelitná navigácia, určovanie polohy, GPS, GNSS, Galileo
  sl: satelitska navigacija, določanje položaja, GPS, GNSS, Galileo, GPS navigacija
  sv: satellitnavigering, satellitpositionering, GPS, GNSS, positionering, Galileo
  see: satellite, coordinates, navigation system

indoor positioning:
  bg: позициониране на закрито, план на сградата
  cs: vnitřní lokalizace, navigace v budovách
  da: indendørs positionering, indendørs kort
  de: Indoor-Navigation, Indoor-Ortung, Gebäudeplan
  el: εντοπισμός θέσης σε εσωτερικό χώρο, εσωτερική πλοήγηση
  en: indoor positioning, indoor map, indoor navigation, floor plan
  es: posicionamiento en interiores, plano de planta
  et: siseruumi positsioneerimine, sisenavigatsioon
  fi: sisätilapaikannus, sisäkartta, pohjapiirros, sisätilapaikannuksen, pohjapiirroksen
  fr: localisation en intérieur, plan d'étage
  ga: suíomhú laistigh, plean urláir
  hr: pozicioniranje u zatvorenom, unutarnja navigacija
  hu: beltéri helymeghatározás, beltéri navigáció, alaprajz
  it: posizionamento indoor, navigazione indoor, planimetria
  lt: padėties nustatymas patalpose, patalpų planas
  lv: pozicionēšana iekštelpās, telpu plāns
  mt: pożizzjonament fuq ġewwa, pjanta tas-sulari
  nl: indoorpositionering, indoornavigatie, plattegrond gebouw
  pl: lokalizacja wewnątrz budynków, nawigacja wewnętrzna, plan piętra
  pt: posicionamento interior, navegação interior, planta de piso
  ro: poziționare în interior, navigație interioară, plan de etaj
  sk: lokalizácia v interiéri, vnútorná navigácia
  sl: notranje pozicioniranje, notranja navigacija, tloris
  sv: inomhuspositionering, inomhusnavigering, planritning
  see: satellite navigation, building

surveying:
  bg: геодезия, геодезически измервания, геодезическа мрежа, геодезист, геодезически, трасиране на имот
  cs: geodézie, zeměměřictví, zaměření, geodet, zeměměřič, vytyčení pozemku
  da: landmåling, opmåling, geodæsi, fikspunkt, landinspektør, landmåler, afsætning af hus
  de: ?Vermessung, Geodäsie, Vermessungsamt, Festpunkt, Vermessungsbüro, Landvermessung
  el: τοπογράφηση, γεωδαισία, τοπογράφος, τοπογράφος μηχανικός, αποτύπωση
  en: surveying, land survey, geodesy, geodetic control points, surveyor, land surveyor
  es: agrimensura, geodesia, levantamiento topográfico, vértices geodésicos, topógrafo
  et: geodeesia, maamõõtmine, geodeetiline võrk, maamõõtja, geodeet, mõõdistamine, geodeetiline mõõdistus
  fi: maanmittaus, geodesia, kiintopiste, maanmittari, mittausryhmä, lohkominen, maanmittauksen
  fr: géodésie, arpentage, géomètre, relevé topographique, géomètre-expert, bornage
  ga: suirbhéireacht talún, geodasaíocht, suirbhéir, suirbhéirí, geodasaíochta
  hr: geodezija, izmjera zemljišta, geodetska izmjera, geodet, iskolčenje, geodetski
  hu: geodézia, földmérés, alappontok, földmérő, geodéta, telekkitűzés, geodéziai
  it: geodesia, rilievo topografico, geometra, rete geodetica, agrimensura
  lt: geodezija, žemės matavimai, geodeziniai matavimai, matininkas, geodezininkas, topografinė nuotrauka
  lv: ģeodēzija, mērniecība, uzmērīšana, mērnieks, ģeodēzists, topogrāfiskais plāns
  mt: kejl tal-art, ġeodesija, land surveyor, kejjiel tal-art
  nl: landmeetkunde, landmeten, geodesie, landmeter
  pl: geodezja, pomiary geodezyjne, geodeta, osnowa geodezyjna, geodeci, geodezyjny, pomiar działki
  pt: geodesia, levantamento topográfico, topógrafo, vértices geodésicos, topógrafos, topografia de terrenos, agrimensura
  ro: geodezie, măsurători topografice, ridicare topografică, măsurătoare teren, ridicări topografice, cadastrist
  sk: geodézia, geodetické merania, zememeračstvo, geodet, vytýčenie pozemku, geodézií
  sl: geodezija, geodetska izmera, geodet, geodetski, zakoličba, meritev parcele
  sv: lantmäteri, geodesi, inmätning, stompunkt, mätningsingenjör, lantmätare, utstakning
  see: cadastre, coordinate reference system

land cover:
  bg: земно покритие, CORINE
  cs: krajinný pokryv, pokryv území, CORINE
  da: arealdække, CORINE
  de: Bodenbedeckung, Landbedeckung, CORINE, Versiegelung
  el: κάλυψη γης, CORINE
  en: land cover, CORINE, imperviousness
  es: cobertura del suelo, ocupación del suelo, CORINE
  et: maakate, CORINE
  fi: maanpeite, CORINE
  fr: occupation du sol, couverture du sol, CORINE, artificialisation, imperméabilisation
  ga: clúdach talún, CORINE
  hr: pokrov zemljišta, CORINE
  hu: felszínborítás, felszínborítottság, CORINE
  it: copertura del suolo, consumo di suolo, CORINE, impermeabilizzazione del suolo
  lt: žemės danga, CORINE
  lv: zemes pārklājums, zemes segums, CORINE
  mt: kopertura tal-art, CORINE
  nl: bodembedekking, landbedekking, CORINE
  pl: pokrycie terenu, CORINE
  pt: ocupação do solo, COS, CORINE, cobertura do solo, impermeabilização do solo
  ro: acoperirea terenului, CORINE
  sk: krajinná pokrývka, pokrytie územia, CORINE, krajinných pokrývok
  sl: pokrovnost tal, CORINE
  sv: marktäcke, CORINE
  see: land use, earth observation

land use:
  bg: земеползване, предназначение на земята
  cs: využití území, využití půdy, land use
  da: arealanvendelse, arealbrug
  de: Flächennutzung, Landnutzung, Bodennutzung
  el: χρήση γης, χρήσεις γης
  en: land use, land-use planning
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
  nl: bodemgebruik, landgebruik, grondgebruik
  pl: użytkowanie terenu, użytkowanie gruntów, zagospodarowanie terenu
  pt: uso do solo, utilização do solo, uso da terra, usos do solo
  ro: utilizarea terenului, folosința terenului
  sk: využitie územia, využívanie pôdy
  sl: raba zemljišč, raba tal, dejanska raba
  sv: markanvändning
  see: land cover, zoning plan

urban planning:
  bg: градоустройство, градско планиране, устройство на територията, градоустройствен, урбанизъм
  cs: územní plánování, urbanismus, rozvoj města, urbanista, rozvoj obce
  da: byplanlægning, byudvikling, planlægning af byer, byplan, byplanlægger, byudviklingsprojekt
  de: Stadtplanung, Stadtentwicklung, Städtebau
  el: πολεοδομία, πολεοδομικός σχεδιασμός, αστικός σχεδιασμός, πολεοδόμηση, πολεοδομικός, χωροταξία πόλης
  en: urban planning, town planning, urban development, city planning, urban planner, town planner, urban design
  es: urbanismo, planificación urbana, planeamiento urbanístico, desarrollo urbano, urbanístico, urbanista, plan urbanístico
  et: linnaplaneerimine, linnaehitus, linnaarendus, linna planeerimine, linnaplaneerija, linnaplaneerimise, linnaehitused
  fi: kaupunkisuunnittelu, yhdyskuntasuunnittelu, kaupunkikehitys, kaupunkisuunnittelija, kaupunkirakentaminen, kaupunkikehityksen, kaupunkirakentamisen
  fr: urbanisme, aménagement urbain, planification urbaine, certificat d'urbanisme, urbanistique
  ga: pleanáil uirbeach, pleanáil baile, forbairt uirbeach, pleanálaí baile
  hr: urbanizam, urbanističko planiranje, prostorno uređenje, urbanist, urbanistički
  hu: várostervezés, városfejlesztés, urbanisztika, városrendezés, városépítés, urbanisztikai
  it: urbanistica, pianificazione urbana, sviluppo urbano, pianificazione urbanistica
  lt: miestų planavimas, urbanistika, miesto plėtra, urbanistinis
  lv: pilsētplānošana, pilsētbūvniecība, pilsētattīstība, pilsētas plānošana, urbānā plānošana
  mt: ippjanar urban, żvilupp urban, ippjanar
  nl: stedenbouw, stadsplanning, stadsontwikkeling, stedenbouwkundig, stadsplanner
  pl: urbanistyka, planowanie miasta, rozwój miasta, architektura miasta, planista, urbanista, planiści
  pt: urbanismo, planeamento urbano, desenvolvimento urbano, urbanístico, urbanista, planejamento urbano, planos urbanísticos
  ro: urbanism, planificare urbană, dezvoltare urbană, certificat de urbanism
  sk: urbanizmus, rozvoj mesta, územný rozvoj, urbanista, mestské plánovanie
  sl: urbanizem, urbanistično načrtovanje, razvoj mesta, urbanist, mestno načrtovanje
  sv: stadsplanering, stadsutveckling, samhällsplanering, stadsbyggnad, stadsplan, stadsbyggnadskontoret, stadsplanerare
  see: zoning plan, spatial planning, building permit

zoning plan:
  bg: подробен устройствен план, общ устройствен план, ПУП, устройствен план, ОУП, виза за проектиране
  cs: územní plán, regulační plán
  da: lokalplan, kommuneplan, kommuneplanramme, zonestatus
  de: Bebauungsplan, Flächennutzungsplan, Bauleitplan, Bauland, B-Plan, Flächenwidmungsplan, Baugebiet
  el: πολεοδομικό σχέδιο, ρυμοτομικό σχέδιο, όροι δόμησης, σχέδιο πόλης, συντελεστής δόμησης, πολεοδομικά σχέδια
  en: zoning plan, development plan, local plan, building regulations plan, zoning map
  es: plan general de ordenación urbana, PGOU, zonificación, plan parcial, ?plan general, PGOM, calificación urbanística, calificación del suelo, plan general urbano, planeamiento
  et: detailplaneering, üldplaneering, planeeringud
  fi: asemakaava, yleiskaava, kaavoitus, kaava, kaavamuutos, osayleiskaava, kaavoituksen
  fr: plan local d'urbanisme, PLU, zonage d'urbanisme, zonage, POS, zone constructible
  ga: plean forbartha, criosú, plean forbartha contae, pleananna forbartha, criosaithe
  hr: prostorni plan, urbanistički plan uređenja, detaljni plan uređenja, GUP, UPU, lokacijska informacija
  hu: szabályozási terv, településrendezési terv, építési szabályzat, HÉSZ, helyi építési szabályzat, rendezési terv
  it: piano regolatore, piano regolatore generale, PRG, piano urbanistico, PGT, PUG, zonizzazione, PUC, piano di governo del territorio
  lt: detalusis planas, bendrasis planas, detalieji planai
  lv: detālplānojums, teritorijas plānojums, zonējums, apbūves noteikumi
  mt: pjan lokali, żonazzjoni
  nl: bestemmingsplan, omgevingsplan, ruimtelijk uitvoeringsplan, bestemmingsplannen, RUP, gewestplan, BPA, bijzonder plan van aanleg
  pl: miejscowy plan zagospodarowania, plan miejscowy, MPZP, plan ogólny, plan zagospodarowania, plan zagospodarowania przestrzennego, ?WZ
  pt: plano diretor municipal, PDM, plano de pormenor, zonamento, planta de ordenamento, plano de urbanização
  ro: plan urbanistic general, PUG, plan urbanistic zonal, PUZ, planuri urbanistice, zonare, PUD
  sk: územný plán, územný plán obce, regulatívy
  sl: občinski prostorski načrt, OPN, podrobni prostorski načrt, zazidalni načrt, prostorski načrt, OPPN, lokacijska informacija
  sv: detaljplan, översiktsplan, detaljplaner, planändring, planbesked
  see: urban planning, land use, building permit

spatial planning:
  bg: пространствено планиране, регионално планиране, регионално развитие
  cs: prostorové plánování, regionální rozvoj, zásady územního rozvoje
  da: fysisk planlægning, regionalplan, regional udvikling
  de: Raumordnung, Regionalplanung, Landesplanung, Raumplanung
  el: χωροταξία, χωροταξικός σχεδιασμός, περιφερειακή ανάπτυξη, χωροταξικό σχέδιο
  en: spatial planning, regional planning, regional development
  es: ordenación del territorio, planificación territorial, desarrollo regional, planeamiento territorial, ordenación territorial
  et: ruumiline planeerimine, regionaalareng, maakonnaplaneering
  fi: aluesuunnittelu, aluekehitys, maakuntakaava, aluekehityksen
  fr: aménagement du territoire, planification territoriale, développement régional, SCoT, aménagement régional, schéma régional
  ga: pleanáil spásúil, pleanáil réigiúnach, forbairt réigiúnach
  hr: prostorno planiranje, regionalni razvoj
  hu: területrendezés, területfejlesztés, regionális fejlesztés
  it: pianificazione territoriale, governo del territorio, sviluppo regionale, pianificazione del territorio, assetto del territorio
  lt: teritorijų planavimas, regioninė plėtra, TPDRIS
  lv: telpiskā plānošana, teritorijas plānošana, reģionālā attīstība
  mt: ippjanar spazjali, żvilupp reġjonali
  nl: ruimtelijke ordening, ruimtelijke planning, regionale ontwikkeling
  pl: planowanie przestrzenne, zagospodarowanie przestrzenne, rozwój regionalny
  pt: ordenamento do território, planeamento regional, desenvolvimento regional, ordenamento territorial, planejamento territorial
  ro: amenajarea teritoriului, planificare spațială, dezvoltare regională
  sk: územné plánovanie, priestorové plánovanie, regionálny rozvoj
  sl: prostorsko načrtovanje, prostorsko planiranje, regionalni razvoj
  sv: fysisk planering, regionplanering, regional utveckling
  see: urban planning, region

utility network:
  bg: подземни съоръжения, подземен кадастър, инженерни мрежи
  cs: inženýrské sítě, technická infrastruktura, technická mapa
  da: ledningsnet, ledningsejerregister, LER, ledningsejerregistre
  de: Leitungskataster, Leitungsauskunft, Versorgungsleitungen
  el: δίκτυα κοινής ωφέλειας, υπόγεια δίκτυα, δίκτυα ΟΚΩ
  en: utility network, underground utilities, pipelines and cables
  es: redes de servicios, servicios afectados, infraestructuras subterráneas, tuberías, redes subterráneas, canalizaciones
  et: tehnovõrgud, maa-alused kommunikatsioonid
  fi: johtotiedot, johtokartta, kunnallistekniikka
  fr: réseaux enterrés, réseaux de canalisations, plan de récolement, DT-DICT
  ga: líonra fóntais, fóntais faoi thalamh
  hr: katastar infrastrukture, katastar vodova, podzemne instalacije
  hu: közmű, közművek, közműnyilvántartás, e-közmű, e-közművek
  it: sottoservizi, reti tecnologiche, catasto del sottosuolo, reti interrate, tubature, reti dei sottoservizi
  lt: inžineriniai tinklai, požeminės komunikacijos
  lv: inženierkomunikācijas, inženiertīkli, pazemes komunikācijas
  mt: servizzi taħt l-art, netwerk tal-utilitajiet
  nl: kabels en leidingen, KLIC, ondergrondse infrastructuur
  pl: uzbrojenie terenu, sieci uzbrojenia terenu, GESUT
  pt: infraestruturas subterrâneas, redes de infraestruturas, ?condutas, redes subterrâneas, tubagens
  ro: rețele edilitare, rețele subterane, utilități subterane, conducte subterane, aviz utilități
  sk: inžinierske siete, technická infraštruktúra
  sl: gospodarska javna infrastruktura, komunalni vodi, kataster infrastrukture, GJI, komunalna infrastruktura
  sv: ledningsnät, ledningskarta, ledningskollen
  see: water supply, electricity grid

geology:
  bg: геология, геоложка карта, скали, геоложки, сондаж
  cs: geologie, geologická mapa, vrty, horniny, geolog, geologický
  da: geologi, geologisk kort, boringer, bjergart, geolog, undergrund
  de: Geologie, geologische Karte, Bohrungen, Gestein, Geologe
  el: γεωλογία, γεωλογικός χάρτης, πετρώματα
  en: geology, geological map, boreholes, rocks, geologist
  es: geología, mapa geológico, sondeos geológicos, geológico, subsuelo
  et: geoloogia, geoloogiline kaart, puuraugud, geoloog, kivimid, puurauk
  fi: geologia, geologinen kartta, kallioperä, kivilaji
  fr: géologie, carte géologique, forages, BRGM, géologue
  ga: geolaíocht, léarscáil gheolaíoch, carraigeacha, geolaíochta
  hr: geologija, geološka karta, bušotine, geolog, geolozi
  hu: földtan, geológia, földtani térkép, fúrások, kőzet, geológus, kőzetek
  it: geologia, carta geologica, sondaggi geologici
  lt: geologija, geologinis žemėlapis, gręžiniai, geologas, uolienos, geologiniai tyrimai
  lv: ģeoloģija, ģeoloģiskā karte, urbumi, ģeologs, ieži, ģeoloģiskā izpēte
  mt: ġeoloġija, mappa ġeoloġika
  nl: geologie, geologische kaart, boringen, ?ondergrond, gesteente, geoloog
  pl: geologia, mapa geologiczna, otwory wiertnicze, geologiczny, odwiert
  pt: geologia, carta geológica, furos de sondagem, ?sondagens
  ro: geologie, hartă geologică, foraje
  sk: geológia, geologická mapa, vrty, hornina, geológií
  sl: geologija, geološka karta, vrtine, geolog
  sv: geologi, geologisk karta, berggrund, jordartskarta, bergart, geolog, borrhål
  see: mining, soil, groundwater

mountain:
  bg: планина, планини, ?връх, планински, Витоша, Стара планина, хълм
  cs: hora, hory, pohoří, vrchol, horský, Krkonoše, kopec
  da: bjerg, bjerge, ?bakke, bjergtop, bjergkæde
  de: Berg, Berge, Gebirge, Gipfel, Alpen, Hügel
  el: βουνό, βουνά, ?όρος, κορυφή, βουνοκορφή, οροσειρά
  en: mountain, mountains, ?peak, mountain range, ?hill, alps, mountain hut
  es: montaña, montañas, ?sierra, ?cumbre, cordillera, ?pico, Pirineos
  et: mägi, mäed, mäestik, ?tipp, mägine
  fi: vuori, vuoristo, tunturi, ?huippu, vuoret, mäki, mäen
  fr: montagne, montagnes, massif, sommet, Alpes, Pyrénées, refuge de montagne
  ga: sliabh, sléibhte, beann, cnoc, cnoic, sléibhe
  hr: planina, planine, gora, ?vrh, brdo, Velebit, planinski
  hu: hegy, hegység, hegycsúcs, dombok
  it: montagna, montagne, monti, vetta, Alpi, Appennini, rifugio alpino
  lt: kalnas, kalnai, kalnynas, viršukalnė, piliakalnis
  lv: kalns, kalni, kalnu grēda, pilskalns, virsotne
  mt: muntanja, muntanji, għolja
  nl: berg, ?bergen, gebergte, bergtop, Alpen, heuvel
  pl: góra, góry, ?szczyt, górski, Tatry, Karpaty, wzgórze
  pt: montanha, montanhas, serra, cume, cordilheira, refúgio de montanha, monte
  ro: munte, munți, vârf montan, Carpați, cabană montană, ?vârf, montan
  sk: hora, hory, pohorie, vrch, horský, Tatry, kopec
  sl: gora, gore, gorovje, ?vrh, hrib, Triglav, planina
  sv: berg, fjäll, bergskedja, bergstopp, kullar
  see: elevation, hiking, winter sports

river:
  bg: река, реки, речна мрежа, воден басейн, речен, Дунав, Марица
  cs: řeka, řeky, vodní tok, povodí, potok, říční, Vltava
  da: ?å, flod, vandløb, vandløb og åer, åer, bæk
  de: Fluss, Flüsse, Gewässernetz, ?Einzugsgebiet, Bach, Rhein, Donau
  el: ποταμός, ποτάμι, υδρογραφικό δίκτυο, λεκάνη απορροής, ρέμα
  en: river, rivers, ?stream, watercourse, creek, brook, riverbank
  es: río, ríos, cuenca hidrográfica, red hidrográfica, fluvial, arroyo, cauce
  et: jõgi, jõed, vooluveekogu, valgala, oja, kraav
  fi: joki, joet, valuma-alue, vesistö, puro, jokien, joen
  fr: rivière, fleuve, cours d'eau, bassin versant, ruisseau, ?canal
  ga: abhainn, aibhneacha, abhantrach, ?sruth, aibhne, abhann, sruthán
  hr: rijeka, rijeke, vodotok, sliv, potok, riječni, Sava
  hu: folyó, vízfolyás, vízgyűjtő, Duna, Tisza, patakok, patak
  it: fiume, fiumi, corso d'acqua, bacino idrografico, fiumi e torrenti, torrente, ?canali
  lt: upė, upės, upelis, upių baseinas
  lv: upe, upes, ūdenstece, sateces baseins, upju, strauts
  mt: xmara, xmajjar, wied, widien, fluss tal-ilma
  nl: rivier, rivieren, waterloop, stroomgebied, beek, Rijn
  pl: rzeka, rzeki, ciek wodny, zlewnia, Wisła, Odra rzeka, strumień
  pt: rio, rios, curso de água, bacia hidrográfica, ribeira, riacho, ?canal
  ro: râu, râuri, curs de apă, bazin hidrografic, Dunăre, râul, fluviu
  sk: rieka, rieky, vodný tok, povodie, potok, riečny, Dunaj
  sl: reka, reke, vodotok, porečje, potok, rečni, Sava
  sv: älv, flod, vattendrag, avrinningsområde, ?å, bäck
  see: lake, water level, flood

lake:
  bg: езеро, езера, водни обекти, езерен, езерни
  cs: jezero, jezera, rybník, vodní plocha
  da: ?sø, søer, søerne, skovsø, indsø
  de: ?See, ?Seen, Teich, Stillgewässer, Bodensee
  el: λίμνη, λίμνες
  en: lake, lakes, pond, water body
  es: lago, lagos, laguna, masa de agua, estanque, lacustre
  et: järv, järved, tiik, veekogu, tiigid
  fi: järvi, järvet, lampi, lammet, lammikko
  fr: lac, lacs, étang, plan d'eau
  ga: loch, lochanna, lochán, locha
  hr: jezero, jezera, vodno tijelo, jezerski
  hu: ?tó, tavak, víztest, Balaton, tavacska, állóvíz, víztestek
  it: lago, laghi, stagno, corpo idrico, laghetto, lacustre, specchio d'acqua
  lt: ežeras, ežerai
  lv: ezers, ezeri, dīķis, ūdenstilpe, ūdenstilpju
  mt: lag, lagi, għadira, għadajjar tal-ilma
  nl: ?meer, ?meren, ?plas, vijver, meertje, plassen
  pl: jezioro, jeziora, ?staw, zbiornik wodny, Mazury, jeziorny
  pt: lago, lagos, lagoa, massa de água, charca, espelho de água
  ro: lac, lacuri, iaz, corp de apă, iazuri, ?baltă
  sk: jazero, jazerá, rybník, vodná plocha, jazier, pleso, plies
  sl: jezero, jezera, ribnik, Blejsko jezero, jezerski
  sv: sjö, sjöar, insjö, Vänern, Mälaren
  see: river, water quality, bathing place

sea:
  bg: море, морета, океан, морски, Черно море
  cs: moře, oceán, mořský
  da: hav, havet, verdenshav, Østersøen, Nordsøen, Vesterhavet, oceaner
  de: Meer, Ozean, Ostsee, Nordsee
  el: θάλασσα, ωκεανός, θαλάσσιος, πέλαγος
  en: sea, ocean, North Sea, Baltic Sea, marine
  es: mar, océano, marino, marítimo
  et: meri, ookean, mereala
  fi: meri, valtameri, merialue, Itämeri, meret
  fr: mer, océan, maritime
  ga: farraige, muir, aigéan, farraigí, mara
  hr: more, ocean, morski, Jadran
  hu: tenger, óceán, óceánok
  it: mare, oceano, marino, oceani
  lt: jūra, vandenynas
  lv: jūra, okeāns
  mt: baħar, oċean, ibħra
  nl: zee, oceaan, Noordzee, oceanen, Waddenzee
  pl: morze, ocean, Bałtyk, morski, morskiego
  pt: mar, oceano, marinho, marítimo
  ro: ?mare, ocean, Marea Neagră, marin
  sk: more, oceán, morský
  sl: morje, ocean, morski, Jadran
  sv: hav, havsområde, Östersjön, Västerhavet
  see: marine environment, coast, maritime transport

coast:
  bg: крайбрежие, бряг, брегова линия, морски бряг, морско крайбрежие
  cs: pobřeží, pobřežní čára, mořský břeh
  da: kyst, kystlinje, kystområde, strandlinje
  de: Küste, Küstenlinie, Ufer, Meeresküste
  el: ακτή, ακτογραμμή, αιγιαλός, παράκτιος
  en: coast, coastline, shore, coastal, seaside, shoreline
  es: costa, litoral, línea de costa, costero, costas, borde costero
  et: rannik, rannajoon, kallas, rannikuala, kaldajoon
  fi: rannikko, rantaviiva
  fr: littoral, trait de côte, côtes, côtier, côtière
  ga: cósta, imeallbhord, cladach, cóstaí, cois farraige
  hr: obala, obalna crta, priobalje, obalni, morska obala
  hu: tengerpart, partvonal, partok, tengerpartok
  it: costa, litorale, linea di costa, coste, costiero, litoranea
  lt: pakrantė, kranto linija, pajūris, krantas, pakrančių
  lv: piekraste, krasts, krasta līnija, jūrmala, piekrasšu
  mt: kosta, xatt, xtut, kostali, xtajtiet
  nl: kust, kustlijn, oever, kustgebied
  pl: wybrzeże, linia brzegowa, brzeg, brzeg morza, nadmorski, nadmorskiego
  pt: costa, litoral, linha de costa, orla costeira, costeiro, litorais, orla marítima
  ro: coastă, litoral, linia țărmului, țărm, faleză
  sk: pobrežie, breh, morské pobrežie
  sl: obala, obalna črta, obrežje, obalni, morska obala
  sv: kust, kustlinje, strandlinje, kustområde, skärgårdskust
  see: sea, bathing place, coastal erosion

island:
  bg: остров, острови
  cs: ostrov, ostrovy
  da: ø, øer
  de: Insel, Inseln
  el: νησί, νησιά, νησιωτικός
  en: island, islands, isle, archipelago
  es: isla, islas, insular, archipiélago, islote, insulares
  et: saar, saared, Saaremaa, Hiiumaa
  fi: saari, saaristo
  fr: île, îles, archipel, insulaire, presqu'île
  ga: oileán, oileáin, oileánda
  hr: otok, otoci, otočni
  hu: sziget, szigetek
  it: isola, isole, insulare, arcipelago, isolotto
  lt: sala, salos
  lv: sala, salas
  mt: gżira, gżejjer, Għawdex, Kemmuna, Għawdxi
  nl: eiland, eilanden
  pl: wyspa, wyspy
  pt: ilha, ilhas, arquipélago, ilhéu, Açores
  ro: insulă, insule, insular
  sk: ostrov, ostrovy, ostrovy a polostrovy
  sl: otok, otoki
  sv: ö, öar, skärgård
  see: coast, sea

seabed:
  bg: морско дъно, батиметрия
  cs: mořské dno, batymetrie, hloubka moře
  da: havbund, dybdekort, havdybde
  de: Meeresboden, Bathymetrie, Wassertiefe
  el: βυθός, βαθυμετρία
  en: seabed, bathymetry, sea depth
  es: fondo marino, batimetría
  et: merepõhi, batümeetria, mere sügavus
  fi: merenpohja, syvyystiedot, batymetria
  fr: fond marin, bathymétrie, profondeur de la mer
  ga: grinneall na farraige, batamáadracht
  hr: morsko dno, batimetrija
  hu: tengerfenék, batimetria, vízmélység, batimetriák
  it: fondale marino, batimetria
  lt: jūros dugnas, batimetrija
  lv: jūras dibens, batimetrija
  mt: qiegħ il-baħar, batimetrija
  nl: zeebodem, bathymetrie, waterdiepte
  pl: dno morskie, batymetria
  pt: fundo do mar, batimetria
  ro: fundul mării, batimetrie
  sk: morské dno, batymetria
  sl: morsko dno, batimetrija
  sv: havsbotten, djupdata, batymetri
  see: sea, nautical chart, elevation

landscape:
  bg: ландшафт, пейзаж
  cs: krajina, krajinný ráz
  da: landskab, landskabskarakter
  de: Landschaft, Landschaftsplan, Kulturlandschaft
  el: τοπίο, θέα
  en: landscape, landscape character
  es: paisaje, unidades de paisaje, paisajístico
  et: maastik, maastikukaitse
  fi: maisema, maisema-alue
  fr: paysage, atlas des paysages
  ga: tírdhreach
  hr: krajolik, krajobraz
  hu: táj, tájvédelem, tájvédelmi
  it: paesaggio, piano paesaggistico, paesaggistico, vincolo paesaggistico
  lt: kraštovaizdis, peizažas, kraštovaizdžio
  lv: ainava, ainavu aizsardzība
  mt: pajsaġġ
  nl: landschap, landschapstype
  pl: krajobraz, audyt krajobrazowy
  pt: paisagem, unidades de paisagem, paisagens, paisagístico, arquitetura paisagista
  ro: peisaj, peisagistică
  sk: krajinný obraz, krajinná štruktúra, krajinný ráz
  sl: krajina, krajinski park
  sv: landskapsbild, landskapstyp, kulturlandskap
  see: nature, land cover

building land:
  bg: терен за застрояване, урегулиран поземлен имот, парцел за строеж, УПИ за строеж, парцел за продажба
  cs: stavební pozemek, rozvojové plochy, stavební parcela, parcela na prodej, pozemek na stavbu
  da: byggegrund, byggegrunde, erhvervsgrunde, grund til salg, parcelhusgrund, byggemodning
  de: Baugrundstück, Baulücke, Brachfläche, Bauplatz
  el: οικοδομήσιμη γη, οικόπεδο προς δόμηση, άρτιο και οικοδομήσιμο
  en: building land, development site, vacant land, plots for sale, land for sale, building plot
  es: suelo edificable, ?solar, suelo vacante, suelo industrial, terreno urbano, ?solares, parcela urbana
  et: elamukrunt, hoonestatav maa, arendusala, elamumaa, krundid ehituseks, elamukrundi
  fi: rakennuspaikka, tonttivaranto, tonttihaku, tontteja myynnissä, myytävät tontit, omakotitontti, rakennustontti
  fr: terrain à bâtir, friche, foncier disponible, terrain constructible, terrain à vendre, terrain viabilisé
  ga: talamh tógála, láithreán athfhorbraíochta, láithreán folamh, láithreán tógála tí, suíomh tógála
  hr: građevinsko zemljište, građevinska čestica, brownfield, građevinska parcela, zemljište na prodaju
  hu: építési telek, barnamező, beépítetlen terület, eladó telek, építési telkek, építkezési telek
  it: area edificabile, lotto edificabile, area dismessa, terreno edificabile, terreno in vendita
  lt: statybos sklypas, laisvas sklypas, apleista teritorija, sklypas statybai
  lv: apbūves gabals, apbūves zeme, degradētā teritorija, zeme apbūvei, apbūves zemju
  mt: art għall-iżvilupp, sit għall-bini, art għall-bini, plot għall-bini
  nl: bouwkavel, bouwgrond, bedrijfskavel, bouwperceel, kavel kopen, bouwterrein
  pl: działka budowlana, tereny inwestycyjne, teren poprzemysłowy, działka pod budowę, działka na sprzedaż, działek budowlanych
  pt: terreno para construção, solo urbanizável, terreno devoluto, terreno urbano, terreno à venda, lote de construção
  ro: teren construibil, teren de construcții, teren viran, teren intravilan, intravilan, terenuri de vânzare, teren de vânzare
  sk: stavebný pozemok, brownfield, rozvojové územie, stavebná parcela, pozemok na predaj, stavebné pozemky, stavebných parciel
  sl: zazidljivo zemljišče, stavbno zemljišče, degradirano območje, gradbena parcela, parcela na prodaj, zazidljiva parcela
  sv: tomtmark, byggklar mark, ledig industrimark, tomt till salu, byggtomt, villatomt, lediga tomter, byggnadstomt
  see: land parcel, zoning plan, industrial estate

urban regeneration:
  bg: градско обновяване, саниране на квартали
  cs: regenerace města, revitalizace sídlišť
  da: byfornyelse, områdefornyelse
  de: Stadterneuerung, Stadtsanierung, Sanierungsgebiet, Städtebauförderung
  el: αστική ανάπλαση, ανάπλαση
  en: urban regeneration, urban renewal, redevelopment
  es: regeneración urbana, rehabilitación urbana, renovación urbana, ecobarrio, rehabilitación de barrios
  et: linnaruumi uuendamine, linnauuendus, linnauuendused
  fi: kaupunkiuudistus, lähiöiden kehittäminen, täydennysrakentaminen, kaupunkiuudistuksen, täydennysrakentamisen
  fr: rénovation urbaine, renouvellement urbain, politique de la ville, ANRU, éco-quartier, écoquartier
  ga: athghiniúint uirbeach, athnuachan uirbeach
  hr: urbana obnova, urbana regeneracija
  hu: városrehabilitáció, városmegújítás
  it: rigenerazione urbana, riqualificazione urbana, riqualificare, recupero urbano
  lt: miesto atnaujinimas, kvartalinė renovacija
  lv: pilsētas atjaunošana, revitalizācija, degradēto teritoriju atjaunošana
  mt: riġenerazzjoni urbana
  nl: stadsvernieuwing, herontwikkeling, wijkaanpak
  pl: rewitalizacja, odnowa miast, obszar rewitalizacji
  pt: reabilitação urbana, regeneração urbana, área de reabilitação urbana, ARU, reabilitar o centro, renovação urbana
  ro: regenerare urbană, reabilitare urbană, reabilitarea centrului vechi
  sk: obnova mesta, revitalizácia sídlisk
  sl: urbana prenova, prenova mesta
  sv: stadsförnyelse, förtätning, områdesutveckling
  see: urban planning, renovation

border region:
  bg: трансгранично сътрудничество, граничен регион
  cs: příhraniční oblast, přeshraniční spolupráce, euroregion
  da: grænseregion, grænseoverskridende samarbejde
  de: grenzüberschreitende Zusammenarbeit, Euregio, Interreg
  el: παραμεθόρια περιοχή, διασυνοριακή συνεργασία
  en: cross-border cooperation, Interreg
  es: cooperación transfronteriza, Interreg
  et: piiriala, piiriülene koostöö
  fi: raja-alue, rajat ylittävä yhteistyö
  fr: région frontalière, coopération transfrontalière, Interreg, frontalier, travailleur frontalier
  ga: réigiún teorann, comhar trasteorann
  hr: pogranično područje, prekogranična suradnja, Interreg
  hu: határ menti térség, határon átnyúló együttműködés
  it: regione di confine, cooperazione transfrontaliera, Interreg, frontaliero
  lt: pasienio regionas, tarpvalstybinis bendradarbiavimas
  lv: pierobeža, pārrobežu sadarbība
  mt: reġjun tal-fruntiera, kooperazzjoni transkonfinali
  nl: grensoverschrijdende samenwerking, Interreg
  pl: region przygraniczny, współpraca transgraniczna, euroregion
  pt: região fronteiriça, cooperação transfronteiriça, Interreg
  ro: regiune de frontieră, cooperare transfrontalieră
  sk: prihraničná oblasť, cezhraničná spolupráca, euroregión
  sl: obmejno območje, čezmejno sodelovanje, Interreg
  sv: gränsöverskridande samarbete, Interreg
  see: boundary, region

mapping agency:
  bg: агенция по геодезия, картография и кадастър, АГКК
  cs: zeměměřický úřad, ČÚZK
  da: Klimadatastyrelsen, Geodatastyrelsen, Kortforsyningen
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
  mt: aġenzija tal-immappjar, Planning Authority mapserver
  nl: PDOK, Topografische Dienst, Nationaal Geografisch Instituut
  pl: Główny Urząd Geodezji i Kartografii, GUGiK
  pt: Direção-Geral do Território, DGT
  ro: Agenția Națională de Cadastru, ANCPI
  sk: Úrad geodézie, GKÚ, ÚGKK
  sl: Geodetska uprava, GURS
  sv: Lantmäteriet
  see: map, surveying, cadastre

raster data:
  bg: растерни данни, GeoTIFF
  cs: rastrová data, GeoTIFF
  da: rasterdata, GeoTIFF
  de: Rasterdaten, GeoTIFF, Rasterkarte
  el: δεδομένα ράστερ, ψηφιδωτά δεδομένα, GeoTIFF
  en: raster data, GeoTIFF, gridded data, coverage
  es: datos ráster, GeoTIFF, datos en malla
  et: rasterandmed, GeoTIFF
  fi: rasteriaineisto, rasteridata, GeoTIFF
  fr: données raster, GeoTIFF, données maillées
  ga: sonraí rastair, GeoTIFF
  hr: rasterski podaci, GeoTIFF
  hu: raszteres adatok, GeoTIFF
  it: dati raster, GeoTIFF
  lt: rastriniai duomenys, GeoTIFF
  lv: rastra dati, GeoTIFF
  mt: data raster, GeoTIFF
  nl: rasterdata, rastergegevens, GeoTIFF
  pl: dane rastrowe, GeoTIFF
  pt: dados matriciais, GeoTIFF, dados raster
  ro: date raster, GeoTIFF
  sk: rastrové údaje, GeoTIFF
  sl: rastrski podatki, GeoTIFF
  sv: rasterdata, GeoTIFF
  see: geodata, aerial photo, satellite image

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
  see: population density, regional statistics

ground motion:
  bg: слягане на терена, движение на земната повърхност
  cs: pohyby zemského povrchu, poddolované území, sedání terénu
  da: landsænkning, jordbevægelse
  de: Bodenbewegung, Bodensenkung, Bergsenkung
  el: καθίζηση εδάφους, εδαφικές μετακινήσεις
  en: ground motion, land subsidence, InSAR
  es: movimiento del terreno, subsidencia, InSAR, hundimiento, hundimientos del terreno, socavón
  et: maapinna vajumine, maapinna liikumine
  fi: maanpinnan liike, maannousu, maanpainuma
  fr: mouvement de terrain, affaissement du sol, retrait-gonflement des argiles, retrait-gonflement, fissures maison, cavités souterraines, subsidence
  ga: gluaiseacht talún, turnamh talún
  hr: slijeganje tla, pomicanje tla
  hu: felszínmozgás, talajsüllyedés
  it: subsidenza, movimenti del suolo, InSAR, cedimento del terreno, sprofondamento, sinkhole
  lt: žemės paviršiaus judesiai, grunto sėdimas
  lv: zemes virsmas kustības, grunts sēšanās
  mt: ċaqliq tal-art, subsidenza
  nl: bodemdaling, bodembeweging
  pl: osiadanie terenu, ruchy powierzchni terenu, szkody górnicze
  pt: movimentos do terreno, subsidência, abatimento de terras, afundamento do solo
  ro: tasarea terenului, subsidență
  sk: pohyby zemského povrchu, poklesy terénu
  sl: pogrezanje tal, premiki tal
  sv: marksättningar, landhöjning, markrörelser
  see: landslide, earthquake, earth observation

emergency mapping:
  bg: картографиране при бедствия, карта на риска
  cs: krizové mapování, mapa rizik
  da: kriseskortlægning, risikokort
  de: Krisenkartierung, Gefahrenkarte, Risikokarte
  el: χαρτογράφηση έκτακτης ανάγκης, χάρτης επικινδυνότητας
  en: emergency mapping, rapid mapping, hazard map, risk map
  es: cartografía de emergencias, mapa de riesgos, mapa de peligrosidad
  et: riskikaart, ohukaart, kriisikaardistamine, üleujutusohuga alad, riskikaardi, ohukaardi, kriisikaardistamise
  fi: riskikartta, vaarakartta, kriisikartoitus, kriisikartoituksen
  fr: cartographie d'urgence, carte des risques, carte d'aléas
  ga: mapáil éigeandála, léarscáil riosca
  hr: karta rizika, karta opasnosti, krizno kartiranje
  hu: veszélytérkép, kockázati térkép
  it: mappatura di emergenza, mappa del rischio, carta della pericolosità
  lt: rizikos žemėlapis, pavojų žemėlapis
  lv: riska karte, apdraudējuma karte
  mt: mappa tar-riskju, immappjar ta' emerġenza
  nl: risicokaart, gevarenkaart, noodkartering
  pl: mapa ryzyka, mapa zagrożenia, kartowanie kryzysowe
  pt: cartografia de risco, mapa de risco, cartografia de emergência
  ro: hartă de risc, hartă de hazard
  sk: mapa rizík, mapa ohrozenia, krízové mapovanie
  sl: karta tveganja, karta nevarnosti
  sv: riskkarta, farokarta, räddningskarta
  see: civil protection, flood, map

location-based service:
  bg: геолокация, местоположение на устройство
  cs: služby založené na poloze, geolokace, geofencing
  da: lokationsbaserede tjenester, geolokation
  de: standortbezogene Dienste, Geolokalisierung, Geofencing
  el: υπηρεσίες βάσει τοποθεσίας, γεωεντοπισμός, τοποθεσία χρήστη
  en: location-based service, geolocation, geofencing, locate
  es: servicios basados en la localización, geolocalización, geovallado, localización móvil, geolocalizar, ubicación en tiempo real
  et: asukohapõhised teenused, geolokatsioon
  fi: sijaintipohjaiset palvelut, geopaikannus, geoaitaus, geopaikannuksen, geoaitauksen
  fr: services de géolocalisation, géolocalisation, géorepérage, geofencing
  ga: seirbhísí suímh, geosuíomh, geosuímh, geosuíomhanna
  hr: lokacijske usluge, geolokacija
  hu: helyalapú szolgáltatás, geolokáció
  it: servizi basati sulla posizione, geolocalizzazione, posizione GPS, localizzazione
  lt: vietos nustatymo paslaugos, geolokacija
  lv: atrašanās vietas pakalpojumi, ģeolokācija
  mt: servizzi bbażati fuq il-post, ġeolokazzjoni
  nl: locatiegebonden diensten, geolocatie
  pl: usługi lokalizacyjne, geolokalizacja
  pt: serviços baseados na localização, geolocalização, localizar, localização em tempo real
  ro: servicii bazate pe locație, geolocalizare, localizare, localizare telefon
  sk: lokalizačné služby, geolokácia, lokalizačných služieb
  sl: lokacijske storitve, geolokacija
  sv: platsbaserade tjänster, geolokalisering
  see: place, satellite navigation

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

time zone:
  bg: часова зона, лятно часово време, смяна на времето, зимно часово време
  cs: časové pásmo, letní čas, změna času, zimní čas
  da: tidszone, sommertid, vintertid, stille uret, klokkeslæt
  de: Zeitzone, Sommerzeit, Uhrzeit, Zeitumstellung
  el: ζώνη ώρας, θερινή ώρα, ώρα Ελλάδας, χειμερινή ώρα
  en: time zone, daylight saving time, time difference, summer time
  es: zona horaria, huso horario, horario de verano, cambio de hora, horario de invierno, diferencia horaria
  et: ajavöönd, suveaeg, kellaaeg, talveaeg, suveaja, talveaja
  fi: aikavyöhyke, kesäaika, talviaika, kellojen siirto, kellonaika, kesäajan, talviajan
  fr: fuseau horaire, heure d'été, décalage horaire, changement d'heure, heure d'hiver
  ga: crios ama, am samhraidh
  hr: vremenska zona, ljetno računanje vremena, pomicanje sata, zimsko vrijeme, vremenska razlika
  hu: időzóna, nyári időszámítás, óraátállítás, téli időszámítás, pontos idő, időzónák
  it: fuso orario, ora legale, ora solare, cambio dell'ora
  lt: laiko juosta, vasaros laikas, žiemos laikas, laiko zona
  lv: laika josla, vasaras laiks, ziemas laiks, pulksteņa laiks
  mt: żona tal-ħin, ħin tas-sajf
  nl: tijdzone, zomertijd, wintertijd, klok verzetten
  pl: strefa czasowa, czas letni, zmiana czasu
  pt: fuso horário, hora de verão, hora de inverno, mudança da hora, diferença horária
  ro: fus orar, ora de vară, ora de iarnă, schimbarea orei, fusuri orare, diferență de fus orar
  sk: časové pásmo, letný čas, zmena času, zimný čas
  sl: časovni pas, poletni čas, premik ure, zimski čas
  sv: tidszon, sommartid, vintertid, ställa om klockan, klockslag
  see: calendar

Germany:
  bg: Германия, ФРГ
  cs: Německo, SRN
  da: Tyskland
  de: Deutschland, Bundesrepublik, BRD
  el: Γερμανία, γερμανικές εταιρείες
  en: Germany, Federal Republic of Germany
  es: Alemania, República Federal Alemana
  et: Saksamaa, Saksa
  fi: Saksa
  fr: Allemagne, RFA
  ga: an Ghearmáin, Gearmáin
  hr: Njemačka
  hu: Németország
  it: Germania, Repubblica Federale Tedesca
  lt: Vokietija, vokiečių
  lv: Vācija
  mt: Ġermanja
  nl: Duitsland
  pl: Niemcy, RFN, Niemiec, Niemczech
  pt: Alemanha, República Federal Alemã
  ro: Germania, german, germani, nemți
  sk: Nemecko, NSR
  sl: Nemčija
  sv: Tyskland
  see: country, Europe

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
  fr: Suisse, suisse romande, helvétique, confédération helvétique
  ga: an Eilvéis, Eilvéis, an Eilbhéis
  hr: Švicarska
  hu: Svájc
  it: Svizzera, Confederazione elvetica, Ticino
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
  see: country, Europe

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
  fr: France, française, Hexagone, métropole et outre-mer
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
  pt: Espanha, espanhóis
  ro: Spania
  sk: Španielsko
  sl: Španija
  sv: Spanien
  see: country, Europe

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
  es: Bélgica, belga, Flandes, Valonia
  et: Belgia
  fi: Belgia
  fr: Belgique, belge, Wallonie, Flandre
  ga: an Bheilg, Beilg
  hr: Belgija
  hu: Belgium
  it: Belgio
  lt: Belgija
  lv: Beļģija
  mt: Belġju
  nl: België, Belgische
  pl: Belgia
  pt: Bélgica, belga, Flandres
  ro: Belgia
  sk: Belgicko
  sl: Belgija
  sv: Belgien
  see: country, Europe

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
  pt: Países Baixos, Holanda, holandeses
  ro: Țările de Jos, Olanda
  sk: Holandsko
  sl: Nizozemska, Holandija
  sv: Nederländerna, Holland
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  cs: Česko, Česká republika, ČR, Čechy, Morava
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
  sk: Česko, Česká republika, ČR, Čechy, Morava
  sl: Češka, Češka republika
  sv: Tjeckien, Tjeckiska republiken
  see: country, Europe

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
  hu: Szlovákia, Felvidék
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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  see: country, Europe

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
  el: Κύπρος, κυπριακός, Λευκωσία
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
  bg: Обединено кралство, Великобритания, Англия, Британия, Шотландия
  cs: Spojené království, Velká Británie, Anglie, Británie, Skotsko
  da: Storbritannien, Det Forenede Kongerige, England, UK
  de: Vereinigtes Königreich, Großbritannien, England, UK
  el: Ηνωμένο Βασίλειο, Μεγάλη Βρετανία, Βρετανία, ΗΒ
  en: United Kingdom, UK, Great Britain, England, Britain, Scotland
  es: Reino Unido, Gran Bretaña, Inglaterra, británico, Escocia
  et: Ühendkuningriik, Suurbritannia, Inglismaa
  fi: Yhdistynyt kuningaskunta, Iso-Britannia, Britannia
  fr: Royaume-Uni, Grande-Bretagne, Angleterre, britannique, Écosse
  ga: an Ríocht Aontaithe, an Bhreatain Mhór, Sasana, Breatain, RA
  hr: Ujedinjeno Kraljevstvo, Velika Britanija, Škotska, Britanija
  hu: Egyesült Királyság, Nagy-Britannia, Anglia, brit, UK
  it: Regno Unito, Gran Bretagna, Inghilterra, britannico, Scozia
  lt: Jungtinė Karalystė, Didžioji Britanija, Anglija, Britanija, JK
  lv: Apvienotā Karaliste, Lielbritānija, Anglija, Britānija
  mt: Renju Unit, Gran Brittanja, Ingilterra, Brittanja, UK
  nl: Verenigd Koninkrijk, Groot-Brittannië, Engeland, VK
  pl: Wielka Brytania, Zjednoczone Królestwo, Anglia, UK, Szkocja
  pt: Reino Unido, Grã-Bretanha, Inglaterra, britânico, Escócia
  ro: Regatul Unit, Marea Britanie, Anglia, britanic, Scoția
  sk: Spojené kráľovstvo, Veľká Británia, Británia, Škótsko
  sl: Združeno kraljestvo, Velika Britanija, Anglija, Škotska, Britanija
  sv: Storbritannien, Förenade kungariket, England, UK
  see: country, Europe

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
  fr: Paris, parisien, Île-de-France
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
  el: Αθήνα, Αττική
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
  ro: Republica Moldova, Moldova, Basarabia
  sk: Moldavsko
  sl: Moldavija
  sv: Moldavien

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
  it: Monaco, Montecarlo, Principato di Monaco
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
