# Mobility: roads, traffic, parking, public transport, rail, ships, air, vehicles, logistics.

mobility:
  bg: мобилност
  cs: mobilita, pohyb osob
  da: mobilitet
  de: Mobilität, ?mobil
  el: κινητικότητα, μετακίνηση
  en: mobility, getting around
  es: movilidad, desplazamientos, ?moverse
  et: liikuvus, liikumisvõimalus
  fi: liikkuvuus, liikkuminen, liikkuvuuden, liikkumisen
  fr: mobilité
  ga: soghluaisteacht
  hr: mobilnost
  hu: mobilitás
  it: mobilità, ?spostamenti, ?muoversi
  lt: judumas, mobilumas, judėjimas mieste
  lv: mobilitāte, pārvietošanās
  mt: mobbiltà
  nl: mobiliteit, verplaatsing
  pl: mobilność, przemieszczanie się
  pt: mobilidade, deslocações
  ro: mobilitate, deplasare, deplasări
  sk: mobilita
  sl: mobilnost
  sv: mobilitet
  see: transport, public transport, traffic

transport:
  bg: транспорт, превоз, транспортен, превозвам, транспортни
  cs: doprava, přeprava, dopravní, přepravit, přepravní
  da: transport, fragte
  de: Transport, Beförderung, Verkehrswesen, transportieren
  el: μεταφορές, μεταφορά, μεταφορικός, συγκοινωνία
  en: transport, transportation
  es: transporte, transportar, transportes
  et: transport, vedu, transportimine, transporditeenus, veoteenus, transpordi, transporti
  fi: kuljetus, liikenneala, kuljettaa, kuljetukset
  fr: transport, transports
  ga: iompar, iompair
  hr: prijevoz, transport, prevoziti, transportni
  hu: közlekedés, szállítás, szállítani, fuvarozás
  it: trasporto, trasporti
  lt: transportas, vežimas, transportavimas, pervežimas
  lv: transports, pārvadājumi, pārvadāšana
  mt: trasport, transport
  nl: vervoer, transport, transporteren
  pl: transport, przewóz, przewozić, transporcie
  pt: transporte, transportes, transportar
  ro: transport, transporturi, transporta
  sk: doprava, preprava, dopravný, prepraviť, prepravný
  sl: prevoz, transport, prevažati, transportni
  sv: transport, transporter, transportera, frakta
  see: mobility, public transport, freight transport, means of transport, traffic

public transport:
  bg: обществен транспорт, градски транспорт
  cs: veřejná doprava, MHD, hromadná doprava, městská doprava
  da: offentlig transport, kollektiv trafik, bus og tog, kollektiv transport
  de: öffentlicher Nahverkehr, ÖPNV, öffentlicher Verkehr, Nahverkehr, öffentliche Verkehrsmittel, Öffis, Busse und Bahnen, ÖV, Personennahverkehr
  el: δημόσιες συγκοινωνίες, μέσα μαζικής μεταφοράς, ΜΜΜ, συγκοινωνίες, αστική συγκοινωνία
  en: public transport, public transit, mass transit, local transport
  es: transporte público, transporte colectivo, transporte urbano
  et: ühistransport, ühissõidukid, ühistranspordi, ühistransporti
  fi: joukkoliikenne, julkinen liikenne, ?julkiset, bussit ja junat, julkiset kulkuvälineet, joukkoliikenteen
  fr: transport en commun, transports publics, TC, transport collectif, transports en commun
  ga: iompar poiblí
  hr: javni prijevoz, gradski prijevoz, javni promet, gradski promet
  hu: közösségi közlekedés, tömegközlekedés, busz és vonat
  it: trasporto pubblico, TPL, mezzi pubblici, trasporto pubblico locale
  lt: viešasis transportas, miesto transportas
  lv: sabiedriskais transports, sabiedriskā transporta
  mt: trasport pubbliku, linja, transport pubbliku
  nl: openbaar vervoer, OV, bus en trein, ov-reis
  pl: transport publiczny, komunikacja miejska, transport zbiorowy, ?komunikacja, komunikacja publiczna
  pt: transporte público, transportes coletivos
  ro: transport public, transport în comun, transport local, mijloace de transport în comun
  sk: verejná doprava, MHD, hromadná doprava, mestská doprava, prímestská doprava
  sl: javni prevoz, javni potniški promet, mestni promet, javni promet
  sv: kollektivtrafik, lokaltrafik, buss och tåg
  see: bus, train, tram, timetable, city bus
  broader: transport
  see bg: ЦГМ
  see cs: dopravní podnik města
  see da: DSB
  see el: ΟΑΣΑ, ΟΑΣΘ
  see es: EMT
  see fi: HSL
  see fr: RATP
  see ga: Bus Éireann, TFI, cárta leap
  see hr: ZET
  see hu: BKK, MÁV
  see it: ATAC, ATM trasporti
  see lt: maršrutinis taksi, Trafi
  see lv: Rīgas Satiksme
  see mt: Malta Public Transport
  see nl: De Lijn
  see pl: MPK, ZTM
  see ro: STB
  see sl: LPP
  see sv: SL

traffic:
  bg: трафик, пътно движение, движение по пътищата, движение, пътен трафик, трафици, движения
  cs: dopravní provoz, silniční provoz, ?provoz, doprava ve městě, provoz na silnici
  da: trafik, færdsel
  de: Verkehr, Straßenverkehr, Verkehrslage
  el: κυκλοφορία, οδική κυκλοφορία, ?κίνηση, κυκλοφοριακός, κίνηση στους δρόμους
  en: traffic, road traffic, live traffic
  es: tráfico, ?tránsito, ?circulación, estado del tráfico, tráfico en directo
  et: liiklus
  fi: liikenne, tieliikenne, liikennetilanne, liikenteen, tieliikenteen, liikennetilanteen
  fr: circulation, circulation routière, trafic routier, ?trafic, trafic en direct
  ga: trácht, tráchta
  hr: promet, cestovni promet, promet na cestama, prometni
  hu: forgalom, közúti forgalom, forgalmi helyzet
  it: traffico, circolazione stradale, ?viabilità, traffico stradale, traffico in tempo reale
  lt: eismas, kelių eismas
  lv: satiksme, ceļu satiksme
  mt: traffiku
  nl: verkeer, wegverkeer, verkeersdrukte, verkeerssituatie
  pl: ruch drogowy, ruch uliczny, ruch na drogach, ruch samochodowy, ?ruch
  pt: tráfego, trânsito, ?circulação, trânsito em direto, estado do trânsito
  ro: trafic, trafic rutier, circulație rutieră, ?circulație, trafic în timp real
  sk: cestná premávka, dopravná premávka, ?premávka, doprava v meste
  sl: promet, cestni promet, promet na cestah
  sv: trafik, vägtrafik, trafikläge, trafikläget
  see: traffic jam, traffic count, road, traffic information, transport, pedestrian traffic
  see hr: HAK
  see sv: trafikanter

traffic jam:
  bg: задръстване, тапа
  cs: dopravní zácpa, kolona, zácpa
  da: trafikprop, trængsel, bilkø, køer på motorvejen
  de: Stau, Verkehrsstau, Staus, Staumeldung, Stauinfo
  el: κυκλοφοριακή συμφόρηση, μποτιλιάρισμα, μποτιλιάρισμα δρόμοι, συμφόρηση
  en: traffic jam, congestion, congested roads
  es: atasco, congestión de tráfico, ?retención, embotellamiento, caravana de coches
  et: liiklusummik, ummik
  fi: ruuhka, liikenneruuhka, ruuhkainen, ruuhkaisen
  fr: embouteillage, ?bouchon, congestion routière, ralentissements
  ga: plódú tráchta, tranglam tráchta, plódú, moill tráchta, plódaithe
  hr: prometna gužva, zastoj u prometu, gužva, čep na cesti, zastoj
  hu: forgalmi dugó, torlódás, dugó, dugóinfó
  it: ingorgo, congestione stradale, traffico intenso, ?coda, traffico bloccato, imbottigliamento
  lt: eismo spūstis, kamštis, kamščiai, spūstys, spūsčio
  lv: sastrēgums, satiksmes sastrēgums, korķis
  mt: konġestjoni tat-traffiku, traffiku mblukkat
  nl: ?file, verkeersopstopping, filevorming, ?files, filemelding, fileinformatie, congestie
  pl: korek drogowy, korki, zator drogowy, ?korek, zatory, zakorkowane
  pt: engarrafamento, congestionamento, fila de trânsito
  ro: ambuteiaj, blocaj în trafic, coloane de mașini, aglomerație în trafic
  sk: dopravná zápcha, kolóna, zápcha
  sl: prometni zastoj, zastoj, gneča na cesti, kolona
  sv: trafikstockning, bilkö, trängsel, ?köer
  see: traffic, travel time, rush hour, road works

traffic count:
  bg: преброяване на трафика, интензивност на движението
  cs: sčítání dopravy, intenzita dopravy
  da: trafiktælling
  de: Verkehrszählung, Verkehrsaufkommen, Verkehrsmenge, Verkehrsbelastung, Verkehrsdichte
  el: μέτρηση κυκλοφορίας, κυκλοφοριακός φόρτος
  en: traffic count, traffic volume, traffic flow
  es: aforo de tráfico, intensidad de tráfico, aforos, conteo de vehículos
  et: liiklusloendus, liiklussagedus
  fi: liikennelaskenta, liikennemäärä
  fr: comptage routier, comptage de trafic, débit de trafic
  ga: comhaireamh tráchta
  hr: brojanje prometa
  hu: forgalomszámlálás
  it: conteggio del traffico, flusso di traffico, rilevamento del traffico, flussi veicolari, flussi di traffico, rilievi di traffico, transiti veicolari, rilevazioni traffico
  lt: eismo intensyvumas, eismo skaičiavimas
  lv: satiksmes intensitāte, satiksmes uzskaite, satiksmes uzskaišu
  mt: għadd tat-traffiku, volum tat-traffiku
  nl: verkeerstelling, verkeersintensiteit, verkeersmetingen, verkeerstellingen
  pl: pomiar ruchu, natężenie ruchu
  pt: contagem de tráfego, volume de tráfego
  ro: recensământ de trafic, intensitatea traficului
  sk: sčítanie dopravy, intenzita dopravy
  sl: štetje prometa, prometne obremenitve
  sv: trafikräkning, trafikmängd, trafikflöde
  see: traffic, vehicle, counting station, average daily traffic, traffic sensor

traffic accident:
  bg: пътнотранспортно произшествие, ПТП, катастрофа, пътни инциденти, произшествие на пътя, удар с кола
  cs: dopravní nehoda, nehodovost, nehoda, bouračka, autonehoda, bouraček
  da: trafikulykke, færdselsuheld, ulykke, bilulykke, færdselsulykke
  de: Verkehrsunfall, Unfall, Unfallstelle, Autounfall, Verkehrsunfälle, Unfälle, Straßenverkehrsunfälle, Unfallorte
  el: τροχαίο ατύχημα, τροχαίο, ατύχημα, τρακάρισμα
  en: traffic accident, road accident, car crash, car accident, ?crash, ?accident
  es: accidente de tráfico, siniestro vial, accidente de coche, ?accidente, ?choque, accidentalidad, siniestralidad vial
  et: liiklusõnnetus, liiklusõnnetused, avarii, õnnetus
  fi: liikenneonnettomuus, kolari, onnettomuus, onnettomuudet, auto-onnettomuus, liikenneonnettomuuden, auto-onnettomuuden
  fr: accident de la route, accident de la circulation, accident de voiture, accidents routiers, accident, accidents corporels
  ga: timpiste bóthair, timpiste tráchta, timpiste, timpistí
  hr: prometna nesreća, nesreća na cesti, sudar
  hu: közlekedési baleset, közúti baleset, autóbaleset, balesetek, karambol, közlekedési balesetek, autóbalesetek
  it: incidente stradale, incidente auto, ?incidente, incidenti, sinistri stradali, incidentalità
  lt: eismo įvykis, autoįvykis, avarija, autoavarija
  lv: ceļu satiksmes negadījums, autoavārija, avārija, CSNg, satiksmes negadījums
  mt: inċident tat-traffiku, inċident, ħabta
  nl: verkeersongeval, verkeersongeluk, ongeval, ongeluk, ongevallen, verkeersongevallen, aanrijding
  pl: wypadek drogowy, kolizja drogowa, wypadek, wypadki drogowe, kolizja, wypadki, stłuczka, wypadków, zdarzenia drogowe, kraksa
  pt: acidente de viação, acidente rodoviário, acidente de carro, ?acidente, acidente de trânsito
  ro: accident rutier, accident de circulație, accident de mașină, accident auto, accidente
  sk: dopravná nehoda, nehodovosť, nehoda, havária auta
  sl: prometna nesreča, nesreča na cesti, trk
  sv: trafikolycka, bilolycka, krock, olycka
  see: road safety, traffic, road casualty, accident black spot, hit-and-run, road death
  see de: Unfallatlas

road safety:
  bg: пътна безопасност, безопасност на движението
  cs: bezpečnost silničního provozu, BESIP
  da: trafiksikkerhed, færdselssikkerhed
  de: Verkehrssicherheit
  el: οδική ασφάλεια
  en: road safety, traffic safety
  es: seguridad vial, seguridad en carretera
  et: liiklusohutus
  fi: liikenneturvallisuus, liikenneturvallisuuden
  fr: sécurité routière, sécurité sur la route, prévention routière
  ga: sábháilteacht ar bhóithre
  hr: sigurnost u prometu, sigurnost na cestama
  hu: közlekedésbiztonság
  it: sicurezza stradale
  lt: eismo saugumas
  lv: ceļu satiksmes drošība
  mt: sikurezza fit-toroq
  nl: verkeersveiligheid
  pl: bezpieczeństwo ruchu drogowego, BRD
  pt: segurança rodoviária, prevenção rodoviária, segurança na estrada
  ro: siguranță rutieră
  sk: bezpečnosť cestnej premávky
  sl: varnost v cestnem prometu, prometna varnost
  sv: trafiksäkerhet
  see: traffic accident, speed limit, traffic, guardrail, accident black spot
  see es: DGT

road:
  bg: път, улица, пътен, шосе, пътни
  cs: silnice, ulice, ?cesta, silniční
  da: vej, gade, landevej
  de: Straße
  el: δρόμος, οδός, οδικός
  en: road, street
  es: carretera, calle, vial, ?camino, viario
  et: tee, tänav, maantee
  fi: tie, katu, tiet, kadut, maantie
  fr: route, rue, voirie, routier, routière
  ga: bóthar, sráid, bóithre, sráideanna, sráide, bóthair
  hr: cesta, ulica, cestovni
  hu: út, utca
  it: strada, ?via, stradale, vie e piazze, strade
  lt: kelias, gatvė, plentas
  lv: ceļš, iela, šoseja, autoceļš
  mt: triq, toroq, roads
  nl: ?weg, straat, rijweg, wegen
  pl: droga, ulica, szosa, dróg, drogowy
  pt: estrada, rua, ruas, rodoviário, ?via
  ro: drum, stradă, drumuri, străzi, rutier, șosea
  sk: ?cesta, ulica, cestný
  sl: cesta, ulica, cestni
  sv: väg, gata, gator och vägar
  see: motorway, road network, regional road, national road, traffic, road works, avenue, carriageway

motorway:
  bg: магистрала, автомагистрала, АМ
  cs: dálnice, dálniční
  da: motorvej, motortrafikvej
  de: Autobahn, Schnellstraße
  el: αυτοκινητόδρομος, εθνική οδός
  en: motorway, highway, expressway, freeway
  es: autopista, autovía
  et: kiirtee, magistraal, magistraali
  fi: moottoritie, valtatie, moottoriteiden, valtateiden
  fr: autoroute, voie rapide, autoroutier
  ga: mótarbhealach, mótarbhealaí
  hr: autocesta, brza cesta
  hu: autópálya, gyorsforgalmi út, autóút, sztráda, autóutak
  it: autostrada, superstrada, autostradale
  lt: automagistralė, greitkelis, magistralė, autostrada
  lv: automaģistrāle
  mt: awtostrada
  nl: snelweg, autosnelweg, autoweg, rijksweg, autostrade
  pl: autostrada, droga ekspresowa, ekspresówka, ekspresówek
  pt: autoestrada, via rápida, auto-estrada, rodovia
  ro: autostradă, drum expres, autostrăzi, drumuri expres
  sk: diaľnica, rýchlostná cesta, diaľničný, rýchlostných ciest
  sl: avtocesta, hitra cesta, ?AC, avtocestni
  sv: motorväg
  see: road, toll, ring road, slip road, bypass road, rest area
  broader: road
  see bg: Тракия магистрала
  see el: Αττική Οδός
  see hr: HAC
  see pt: IC19
  see sl: DARS

road works:
  bg: пътни ремонти, ремонт на пътя, ремонт на улица
  cs: práce na silnici, oprava silnice
  da: vejarbejde
  de: Baustellen, Straßenbauarbeiten, Straßenarbeiten, Straßenbaustelle
  el: οδικά έργα, έργα οδοποιίας, έργα στον δρόμο
  en: road works, road construction, roadworks
  es: obras viales, obras en la vía pública, obras en la carretera, obras en la calle
  et: teetööd, teeremont, tee remont, tänavaremont, teeremondi, tänavaremondi
  fi: tietyö, katutyö
  fr: travaux routiers, chantier routier, travaux de voirie, travaux sur la route
  ga: oibreacha bóthair
  hr: radovi na cesti
  hu: útépítés, útfelújítás
  it: lavori stradali, cantiere stradale, ?lavori in corso, cantieri stradali
  lt: kelio darbai, kelio remontas, gatvės remontas
  lv: ceļa remonts, ceļu būvdarbi, ielas remonts
  mt: xogħlijiet fit-toroq, road works
  nl: wegwerkzaamheden, wegwerken, ?werkzaamheden, wegenwerken, werven openbaar domein, werk in uitvoering
  pl: roboty drogowe, remont drogi, roboty na drodze
  pt: obras na estrada, obras na via pública, obras na rua
  ro: lucrări rutiere, lucrări de drumuri, lucrări pe stradă, lucrări la drum
  sk: práce na ceste, oprava cesty
  sl: delo na cesti
  sv: vägarbete, gatuarbete
  see: road, road closure, detour, traffic jam, construction site, street occupation permit
  see hr: regulacija prometa, prometovanje regulirano

road closure:
  bg: затворен път, затворена улица
  cs: uzavírka, uzavírky silnic, uzavírek, dopravní omezení
  da: vejspærring, lukket vej
  de: Straßensperrung, ?gesperrt, ?Sperrung
  el: κλειστός δρόμος, κυκλοφοριακές ρυθμίσεις
  en: road closure, road closed, closed roads
  es: corte de calle, calle cortada, cortes de tráfico, corte de tráfico, cortes de calles, calles cortadas, carreteras cortadas
  et: tee sulgemine, liikluspiirang
  fi: tie suljettu
  fr: rue barrée, route fermée, route barrée
  ga: dúnadh bóthair
  hr: zatvorena cesta
  hu: útlezárás, lezárt út
  it: chiusura strada, strada chiusa, chiusura strade, strade chiuse, chiusure stradali, chiusura al traffico, interruzioni stradali, modifiche alla viabilità
  lt: kelio uždarymas, eismo ribojimas
  lv: ceļa slēgšana, satiksmes ierobežojumi
  mt: toroq magħluqa
  nl: wegafsluiting, afgesloten weg, afgesloten straten, stremming
  pl: zamknięta ulica, zamknięcie drogi, zamknięte ulice, zamknięcia dróg, zamknięcia ulic
  pt: rua cortada, estrada cortada, cortes de trânsito, trânsito condicionado
  ro: stradă închisă, drum închis, străzi închise
  sk: uzávierka cesty
  sl: zapora ceste
  sv: avstängd väg, vägavstängning
  see: road works, detour, traffic information

detour:
  bg: обходен маршрут
  cs: objížďka
  da: omkørsel
  de: Umleitung
  el: παράκαμψη
  en: ?diversion, detour
  es: desvío de tráfico, ?desvío
  et: ümbersõit
  fi: kiertotie, kiertoteiden
  fr: déviation
  ga: atreorú tráchta
  hr: obilazni pravac
  hu: terelés
  it: ?deviazione
  lt: apylanka
  lv: apbraucamais ceļš
  mt: devjazzjoni
  nl: wegomleiding, omleiding
  pl: objazd
  pt: desvio de trânsito
  ro: rută ocolitoare
  sk: obchádzka, obchádzok
  sl: obvoz
  sv: omledning
  see: road works, road closure, public transport disruption, traffic information, replacement bus, street occupation permit

parking:
  bg: паркиране, паркинг, паркомясто, паркирам, места за паркиране, паркоместа
  cs: parkování, parkoviště, parkovací místo, parkovat, parkoviště v centru, parkovací
  da: parkering, parkeringsplads, p-plads, parkeringspladser
  de: Parken, Parkplatz, Stellplatz
  el: στάθμευση, πάρκινγκ, χώρος στάθμευσης, παρκάρισμα, παρκάρω, parking, θέση πάρκινγκ
  en: parking, car park, parking space, parking lot, park car, where to park
  es: aparcamiento, estacionamiento, párking
  et: parkimine, parkla, parkimiskoht, parkima, parkimisplats
  fi: pysäköinti, parkkipaikka, pysäköintialue, parkki, pysäköidä, pysäköintipaikat, parkkipaikat
  fr: stationnement, parking, place de stationnement, places de parking, se garer
  ga: páirceáil, carrchlós, carrchlósanna, páirceála, áiteanna páirceála
  hr: parkiranje, parkiralište, parkirno mjesto, parking, parkirati
  hu: parkolás, parkoló, parkolóhely, parkolni
  it: parcheggio, sosta, posto auto, posteggio
  lt: automobilių stovėjimas, stovėjimo aikštelė, parkavimas, aikštelė automobiliams, automobilių stovėjimo aikštelė, stovėjimo vietos, stovėjimo vieta
  lv: autostāvvieta, stāvvieta, autostāvvietas, novietot auto, parkings, parkot
  mt: parkeġġ, ipparkjar, parking, car park, fejn nipparkja, postijiet tal-parkeġġ
  nl: parkeren, parkeerplaats, parking, parkeerplaatsen, parkeerplek
  pl: parkowanie, parking, miejsce parkingowe, parkować, miejsce postojowe
  pt: estacionamento, parque de estacionamento, lugar de estacionamento
  ro: parcare, loc de parcare, parcări, parchez, locuri de parcare
  sk: parkovanie, parkovisko, parkovacie miesto, parkovať, parkovací
  sl: parkiranje, parkirišče, parkirno mesto, parkirati, parkirni
  sv: parkering, parkeringsplats, parkera, parkeringsplatser
  see: traffic, car, garage, parking garage, parking space
  see es: plaza de garaje
  see pt: EMEL

parking garage:
  bg: многоетажен паркинг
  cs: parkovací dům
  da: p-hus, parkeringshus
  de: Parkhaus, Tiefgarage, Parkhäuser
  el: πολυώροφο πάρκινγκ
  en: parking garage, multi-storey car park
  es: aparcamiento subterráneo, edificio de aparcamiento
  et: parkimismaja
  fi: parkkihalli, pysäköintihalli
  fr: parking couvert, parking en ouvrage
  ga: carrchlós ilstórach
  hr: javna garaža
  hu: parkolóház
  it: autosilo, autorimessa, parcheggio multipiano, parcheggi in struttura
  lt: daugiaaukštė automobilių aikštelė
  lv: daudzstāvu autostāvvieta
  mt: parkeġġ b'diversi sulari
  nl: parkeergarage, parkeergebouw
  pl: parking wielopoziomowy
  pt: silo automóvel
  ro: parcare supraetajată
  sk: parkovací dom
  sl: garažna hiša
  sv: p-hus, parkeringshus
  see: parking, garage, underground car park, parking occupancy
  broader: parking
  see nl: rotatieparking, buurtparking

car:
  bg: кола, автомобил, лек автомобил, автомобилен, автомобилни
  cs: auto, automobil, osobní vůz, osobák, vůz
  da: bil, personbil
  de: Auto, Pkw, Personenkraftwagen, Autos, PKWs, ?Wagen
  el: αυτοκίνητο, αμάξι, ΙΧ
  en: car, automobile, passenger car, ?auto
  es: coche, automóvil, ?auto, ?carro, ?turismos
  et: auto, sõiduauto
  fi: auto, henkilöauto, kaara
  fr: voiture, automobile, voiture particulière, auto, bagnole
  ga: carr, gluaisteán, carranna, gluaisteáin, cairr
  hr: automobil, auto, osobno vozilo, osobni automobil
  hu: autó, személygépkocsi, gépkocsi, kocsi, személyautó
  it: auto, automobile, autovettura, vettura, ?macchina
  lt: automobilis, lengvasis automobilis, mašina, auto
  lv: automašīna, vieglais automobilis, auto, automobilis
  mt: karozza, car
  nl: auto, personenauto, auto's, ?wagen, personenwagen
  pl: samochód, auto, samochód osobowy, osobówka, osobówek, samochodów
  pt: carro, automóvel, automóveis, viatura ligeira
  ro: mașină, automobil, autoturism, automobile, ?auto
  sk: auto, automobil, osobné vozidlo, osobák, osobných vozidiel
  sl: avto, avtomobil, osebno vozilo, osebni avto
  sv: bil, personbil
  see: vehicle, car sharing, electric vehicle
  broader: vehicle
  see it: auto nuova
  see pt: carro novo

vehicle:
  bg: превозно средство, моторно превозно средство, МПС
  cs: vozidlo, motorové vozidlo, vozidel, motorových vozidel
  da: køretøj, motorkøretøj
  de: Fahrzeug, Kraftfahrzeug, Kfz
  el: όχημα, οχήματα
  en: vehicle, motor vehicle
  es: vehículo
  et: sõiduk, mootorsõiduk
  fi: ajoneuvo, kulkuneuvo
  fr: véhicule
  ga: feithicil, feithiclí
  hr: vozilo, motorno vozilo
  hu: jármű, gépjármű, járművek, gépjárművek
  it: veicolo, autoveicolo, ?mezzo
  lt: transporto priemonė
  lv: transportlīdzeklis
  mt: vettura, vetturi
  nl: voertuig, motorvoertuig
  pl: pojazd, pojazd silnikowy
  pt: veículo, viatura
  ro: vehicul, autovehicul, vehicule, autovehicule
  sk: vozidlo, motorové vozidlo, vozidiel, motorových vozidiel
  sl: vozilo, motorno vozilo
  sv: fordon, motorfordon, fordonet
  see: car, truck, vehicle registration, van

vehicle registration:
  bg: регистрация на превозни средства, регистрация на кола, талон на кола
  cs: registrace vozidel, registr vozidel, přihlášení vozidla
  da: indregistrering af køretøjer, motorregister, registreringsattest, omregistrering, indregistrere bil, motorregistre
  de: Kfz-Zulassung, Fahrzeugzulassung, Auto anmelden, Zulassungsstelle, Fahrzeugschein
  el: άδεια κυκλοφορίας, ταξινόμηση οχημάτων
  en: vehicle registration, register a car, log book
  es: matriculación de vehículos, permiso de circulación
  et: sõiduki registreerimine, liiklusregister, auto registreerimine
  fi: ajoneuvorekisteri, ajoneuvon rekisteröinti, rekisteröidä auto, Traficomin rekisteri
  fr: immatriculation, carte grise, certificat d'immatriculation
  ga: clárú feithiclí, clárú cairr
  hr: registracija vozila, registracija auta, prometna dozvola
  hu: gépjármű-nyilvántartás, forgalmi engedély, ?forgalmi
  it: immatricolazione, registro automobilistico, libretto di circolazione, ?PRA
  lt: transporto priemonių registracija, automobilio registracija
  lv: transportlīdzekļu reģistrācija, auto reģistrācija
  mt: reġistrazzjoni ta' vetturi, liċenzja tal-karozza
  nl: kentekenregistratie, voertuigregistratie, kentekenbewijs, auto op naam
  pl: rejestracja pojazdów, CEPiK, przerejestrowanie, dowód rejestracyjny, rejestracja samochodu
  pt: registo automóvel, registo de veículos, livrete, documento único automóvel
  ro: înmatriculare vehicule, înmatriculare auto, înmatriculări, certificat de înmatriculare, ?talon
  sk: evidencia vozidiel, registrácia vozidiel, prihlásenie vozidla, technický preukaz
  sl: registracija vozil, registracija avta, prometno dovoljenje, podaljšanje registracije
  sv: fordonsregister, fordonsregistrering, bilregister
  see: vehicle, driving licence, number plate, vehicle owner
  see bg: КАТ
  see cs: přepis auta
  see el: μεταβίβαση οχήματος
  see es: transferencia de vehículo
  see et: transpordiamet, ARK
  see ga: cáin mhótair
  see hr: tehnički i registracija
  see hu: autó átírása
  see it: passaggio di proprietà
  see lt: Regitra
  see lv: CSDD
  see mt: Transport Malta, trasferiment ta' vettura
  see nl: RDW
  see pt: transferência de propriedade
  see sk: prepis auta
  see sv: Transportstyrelsen

number plate:
  bg: регистрационен номер, номер на кола
  cs: SPZ, značka auta, RZ
  da: nummerplade
  de: ?Kennzeichen, Nummernschild, Kfz-Kennzeichen, Autokennzeichen
  el: πινακίδα κυκλοφορίας, πινακίδες αυτοκινήτου, πινακίδες
  en: number plate, licence plate, registration plate, license plate
  es: matrícula de vehículo, matrículas de coche, placa de matrícula
  et: numbrimärk, numbrimärgid
  fi: rekisterikilpi, rekisterinumero, rekisterikilven
  fr: plaque d'immatriculation
  ga: uimhirphláta
  hr: registarska oznaka, registarske tablice
  hu: rendszám, rendszámok, rendszámtábla
  it: targa, targhe
  lt: valstybinis numeris, automobilio numeriai
  lv: numura zīme, auto numuri
  mt: pjanċa tar-reġistrazzjoni, number plate
  nl: kenteken, nummerplaat
  pl: tablica rejestracyjna, numer rejestracyjny
  pt: matrícula automóvel, matrícula do carro
  ro: număr de înmatriculare, numere de înmatriculare
  sk: EČV, ŠPZ
  sl: registrska tablica
  sv: registreringsskylt, regnummer, nummerplåt
  see: vehicle registration

driving licence:
  bg: шофьорска книжка, свидетелство за управление, книжка за кола
  cs: řidičský průkaz, řidičák
  da: kørekort, forny kørekort
  de: Führerschein, Fahrerlaubnis, Lenkerberechtigung
  el: άδεια οδήγησης, δίπλωμα οδήγησης, δίπλωμα
  en: driving licence, driver's license, driver's licence, driving license, driver license, driving permit, renew driving licence
  es: permiso de conducir, carné de conducir, carnet de conducir, licencia de conducir, carnet de coche, renovar carnet, carnets de conducir, carnés de conducir
  et: juhiluba, juhtimisõigus, juhiload, juhtimisõigused
  fi: ajokortti, ajokortin uusiminen, kortin uusinta
  fr: permis de conduire, permis B
  ga: ceadúnas tiomána, ceadúnais tiomána
  hr: vozačka dozvola, vozačka
  hu: jogosítvány, vezetői engedély, jogsi, jogosítványcsere, jogosítványcserék
  it: patente di guida, ?patente, rinnovo patente
  lt: vairuotojo pažymėjimas, vairuotojo teisės, teisės vairuoti, vairuotojo pažymėjimo keitimas
  lv: autovadītāja apliecība, vadītāja apliecība, tiesības vadīt auto, vadītāja apliecības maiņa, autovadītāja tiesības
  mt: liċenzja tas-sewqan, driving licence
  nl: rijbewijs, rijbewijzen, rijbewijs verlengen
  pl: prawo jazdy, prawko, prawek
  pt: carta de condução, renovar carta, carteira de motorista, CNH
  ro: permis de conducere, carnet de conducere, permis auto, permise de conducere, carnet de șofer, schimbare permis
  sk: vodičský preukaz, vodičák
  sl: vozniško dovoljenje, vozniška
  sv: körkort, körkortet, körkortstillstånd, förnya körkort
  see: vehicle registration, vehicle, penalty points
  see ga: triail teoirice

bus:
  bg: автобус, автобусен, рейс, автобусни
  cs: autobus, autobusový
  da: bus, rutebil, bybus, bustrafik
  de: Bus, Omnibus, Linienbus, Busse, Busverbindung
  el: λεωφορείο
  en: bus, buses
  es: autobús, buses, guagua, guaguas
  et: buss, bussid, liinibuss, liinibussi, bussiliiklus
  fi: bussi, linja-auto, onnikka
  fr: bus, autobus, autobus urbain
  ga: bus, busanna, seirbhísí bus
  hr: autobus, autobusni, bus
  hu: busz, autóbusz, buszjárat
  it: autobus, pullman, bus, ?corriera, pullmann, bus urbani
  lt: autobusas
  lv: autobuss
  mt: xarabank, karozza tal-linja, bus, xarabanks
  nl: bus, bussen, autobus, lijnbus
  pl: autobus, busy
  pt: autocarro, ônibus, camioneta, bus, machimbombo
  ro: autobuz
  sk: autobus, autobusový
  sl: avtobus, avtobusni
  sv: buss, lokalbuss
  see: public transport, trolleybus, coach, minibus, bus stop, long-distance bus
  broader: public transport
  see hu: Volán
  see ro: maxitaxi

tram:
  bg: трамвай, трамваи, трамваен, трамвайни
  cs: tramvaj, šalina, tramvajový
  da: letbane, sporvogn
  de: Straßenbahn, Tram, Stadtbahn
  el: τραμ
  en: tram, light rail, streetcar, tramway
  es: tranvía, metro ligero
  et: tramm
  fi: raitiovaunu, ratikka, pikaraitiotie, raitiotie, spåra, pikaraitioteiden, raitioteiden
  fr: tramway, tram
  ga: tram
  hr: tramvaj, tramvajski
  hu: villamos
  it: tram, tranvia
  lt: tramvajus
  lv: tramvajs
  mt: tramm, tram
  nl: tram, lightrail, sneltram
  pl: tramwaj
  pt: elétrico, metro ligeiro, elétricos, bonde, VLT
  ro: tramvai, tramvaie
  sk: električka, električkový, električiek
  sl: tramvaj
  sv: spårvagn, spårväg
  see: public transport, metro, tram stop, tram line
  broader: public transport

metro:
  bg: метро, метрополитен, метрополитни
  cs: metro, podzemní dráha
  da: metro, undergrundsbane
  de: U-Bahn, Metro
  el: μετρό, υπόγειος σιδηρόδρομος
  en: metro, subway, underground railway, ?underground, ?tube
  es: metro, ?suburbano
  et: metroo
  fi: metro
  fr: métro, ?métropolitain
  ga: meitreo
  hr: podzemna željeznica, metro
  hu: metró, földalatti
  it: ?metropolitana, ?metro
  lt: metro
  lv: metro
  mt: metro
  nl: metro
  pl: metro
  pt: metropolitano, metrô
  ro: metrou, metroul
  sk: metro
  sl: podzemna železnica, metro
  sv: tunnelbana, T-bana
  see: public transport, tram, metro station, commuter train, metro line
  see el: Μετρό Αθήνας
  see fr: RER
  see hu: HÉV
  see ro: Metrorex
  broader: public transport

train:
  bg: влак
  cs: vlak, vlakový
  da: tog, togrejse
  de: Zug, Eisenbahnzug, Züge
  el: τρένο, αμαξοστοιχία, τραίνο
  en: train, rail travel, train travel
  es: tren, trenes
  et: rong, rongiliiklus, reisirong
  fi: juna, junamatka
  fr: train
  ga: traein, traenacha, traenach
  hr: vlak
  hu: vonat, vonatok, vonatozni, személyvonat, személyvonatok
  it: treno
  lt: traukinys
  lv: vilciens, elektrovilciens
  mt: ferrovija, tren, trens
  nl: trein
  pl: pociąg
  pt: comboio, trem, trens
  ro: tren, trenuri
  sk: vlak, vlakový
  sl: vlak, vlakovni
  sv: tåg, tågtrafik, tåget, tågresa
  see: railway, railway station, public transport, regional train, commuter train
  see bg: БДЖ
  see cs: České dráhy
  see el: Hellenic Train
  see es: Renfe
  see et: Elron
  see fr: SNCF, Transilien
  see ga: DART
  see hr: HŽ
  see hu: InterCity
  see it: Trenitalia
  see lt: LTG Link
  see lv: Vivi
  see pl: PKP, Intercity
  see pt: CP comboios
  see ro: CFR, CFR Călători
  see sk: ZSSK
  see sl: SŽ
  see sv: SJ

railway:
  bg: железница, железопътен транспорт, жп линия, железопътен, релси, жп, железопътни
  cs: železnice, dráha, železniční trať, železniční, tratě, koleje železniční
  da: jernbane, bane, skinner, togbane
  de: Eisenbahn, ?Bahn, Schienenverkehr, Bahnstrecke, Gleis
  el: σιδηρόδρομος, σιδηροδρομικό δίκτυο, σιδηροδρομικός, σιδηροτροχιές
  en: railway, rail, railroad, rail transport, train line, train tracks, railway line
  es: ferrocarril, red ferroviaria, vía férrea, ferroviario, vías del tren
  et: raudtee, rööbas
  fi: rautatie, raideliikenne, ?rata, raide, ?radat, rautateiden, raideliikenteen
  fr: chemin de fer, ferroviaire, voie ferrée, rail
  ga: iarnród, iarnróid
  hr: željeznica, željeznička pruga, željeznički, pruga
  hu: vasút, vasútvonal, vasutak
  it: ferrovia, ferroviario, rete ferroviaria, ?binari
  lt: geležinkelis
  lv: dzelzceļš, sliedes, sliežu
  mt: linja tal-ferrovija, ferroviarju
  nl: spoorweg, spoorlijn, spoorvervoer, ?spoor, spoorwegnet
  pl: kolej, linia kolejowa, kolejnictwo, kolejowy, kolei, tory
  pt: ferrovia, caminho de ferro, ferroviário, linha férrea, ferroviária, linha de comboio
  ro: cale ferată, feroviar, căi ferate, șine, linie de tren
  sk: železnica, železničná trať, železničný, trate
  sl: železnica, železniška proga, železniški, proge
  sv: järnväg, spårtrafik, räls, järnvägsspår, tågspår
  see: train, railway station, railway line, rail network, railway accident, railway track
  see da: Banedanmark
  see de: Deutsche Bahn, ÖBB
  see el: ΟΣΕ
  see es: Adif
  see et: Rail Baltic
  see lt: Rail Baltica
  see lv: Rail Baltica
  see nl: ProRail, NMBS
  see sk: ŽSR

railway station:
  bg: гара, железопътна гара, централна гара, жп гара
  cs: nádraží, železniční stanice, nádražní, vlakové nádraží, hlavák
  da: banegård, togstation, ?station, hovedbanegård
  de: Bahnhof, Hauptbahnhof, Bahnhöfe, Bahnstation
  el: σιδηροδρομικός σταθμός, σταθμός τρένου
  en: railway station, train station, ?stations
  es: estación de tren, estación ferroviaria, apeadero
  et: raudteejaam, rongijaam, jaam
  fi: rautatieasema, juna-asema, päärautatieasema, ?asema
  fr: gare, gare ferroviaire, gares, gare SNCF
  ga: stáisiún traenach, stáisiúin traenach
  hr: željeznički kolodvor, kolodvor, željeznička postaja
  hu: vasútállomás, pályaudvar, ?állomás
  it: stazione ferroviaria, stazione dei treni, ?stazione
  lt: geležinkelio stotis, stotis, stočių
  lv: dzelzceļa stacija, stacija
  mt: stazzjon tal-ferrovija
  nl: treinstation, spoorwegstation, ?station
  pl: dworzec kolejowy, stacja kolejowa, dworzec, dworce, ?stacja, dworce kolejowe, stacje kolejowe, dworców
  pt: estação ferroviária, estação de comboios, estações de comboio, estação de trem, gare
  ro: ?gară, stație de cale ferată, stații de tren
  sk: železničná stanica, vlaková stanica, hlavná stanica
  sl: železniška postaja, vlakovna postaja
  sv: järnvägsstation, tågstation, ?station, centralstation
  see: railway, train, bus stop, railway platform
  see el: σταθμός Λαρίσης
  see ga: Stáisiún Heuston
  see ro: gara de nord

bus stop:
  bg: спирка, автобусна спирка
  cs: zastávka, zastávek, zastávka autobusu
  da: stoppested, busstoppested, busstop
  de: Haltestelle, Bushaltestelle, ?Station
  el: στάση λεωφορείου, στάση
  en: bus stop, transit stop
  es: parada de autobús, parada, ?paradas, parada de bus, paradas de guagua, paradas de bus
  et: peatus, bussipeatus, peatused, bussipeatused
  fi: pysäkki, bussipysäkki, pysäkin, bussipysäkin
  fr: arrêt de bus, point d'arrêt
  ga: stad bus, stadanna bus
  hr: stajalište, autobusna stanica, ?stanica, autobusna postaja
  hu: megálló, buszmegálló, megállóhely
  it: fermata, fermata autobus, fermata del bus, fermate, paline
  lt: stotelė, autobusų stotelė
  lv: pietura, autobusa pietura
  mt: stejġ tal-karozza tal-linja, waqfa tal-karozza tal-linja, stejġ, bus stop, waqfiet
  nl: halte, bushalte, bushaltes, haltes
  pl: przystanek, przystanek autobusowy, przystanki, przystanków, przystanki autobusowe
  pt: paragem, paragem de autocarro, paragens, paragens de autocarro, ponto de ônibus, parada de ônibus
  ro: stație de autobuz, ?stație
  sk: zastávka, autobusová zastávka, zastávok, autobusových zastávok
  sl: postajališče, avtobusna postaja, ?postaja
  sv: hållplats, busshållplats, busshållplatser, hållplatser
  see: bus, public transport, bus shelter, tram stop, timetable, terminus
  broader: public transport
  see fi: katos

timetable:
  bg: разписание, разписания, разписание на автобусите, разписание на влаковете, ?часове
  cs: jízdní řád, odjezdy
  da: køreplan, afgange, afgangstider, bustider
  de: Fahrplan, Abfahrtszeiten, Abfahrten, Fahrpläne, Fahrplandaten, Busfahrplan, Busfahrpläne
  el: δρομολόγιο, δρομολόγια, ώρες δρομολογίων, δρομολόγια λεωφορείων
  en: timetable, departures, bus times, train times, bus timetable, train timetable
  es: horario de transporte, horarios de autobuses, horarios de trenes, horarios de bus
  et: sõiduplaan, bussiajad
  fi: aikataulu, lähtöajat, bussiaikataulu
  fr: horaires de transport, fiche horaire, horaires de bus, horaires de train
  ga: clár ama, amchlár, amchláir, am an bhus
  hr: vozni red, polasci, raspored autobusa
  hu: menetrend, menetrendek, indulási idő, indulások, buszmenetrend
  it: orario ferroviario, orari autobus, orari dei treni, orari bus, ?orari
  lt: tvarkaraštis, tvarkaraščiai
  lv: kustības saraksts, saraksts autobusiem, autobusu saraksts, autobusu laiki
  mt: skeda tal-ħinijiet, orarju tat-trasport, ħinijiet tal-karozzi, bus timetable, rotot u ħinijiet, skeda tal-karozzi
  nl: dienstregeling, vertrektijden, uurregeling
  pl: rozkład jazdy, rozkład jazdy autobusów, ?rozkład, odjazdy
  pt: horários de transportes, horário dos comboios, horários de autocarros
  ro: orar de transport, mersul trenurilor, orar autobuze, program autobuze, orar trenuri, program trenuri
  sk: cestovný poriadok, cestovné poriadky, odchody
  sl: vozni red, odhodi avtobusov, odhodi
  sv: tidtabell, avgångar, avgångstider, busstider, tågtider, busstider
  see: public transport, delay, bus stop, GTFS, transit route, departure board, arrival
  see cs: IDOS
  see lt: stops.lt

GTFS:
  bg: GTFS
  cs: GTFS
  da: GTFS
  de: GTFS
  el: GTFS
  en: GTFS
  es: GTFS
  et: GTFS
  fi: GTFS
  fr: GTFS
  ga: GTFS
  hr: GTFS
  hu: GTFS
  it: GTFS
  lt: GTFS
  lv: GTFS
  mt: GTFS
  nl: GTFS
  pl: GTFS
  pt: GTFS
  ro: GTFS
  sk: GTFS
  sl: GTFS
  sv: GTFS
  see: timetable
  broader: timetable

delay:
  bg: закъснение, закъснения, закъснява
  cs: zpoždění, zpoždění vlaku
  da: forsinkelse, forsinkede tog
  de: Verspätung, verspätet, Zugverspätung
  el: καθυστέρηση
  en: delay, late train
  es: retraso, tren con retraso
  et: hilinemine, hilinemised, hilineb
  fi: myöhästyminen, myöhässä, viivästys, juna myöhässä, myöhästymisen
  fr: retard, train en retard
  ga: moill, moilleanna, mall
  hr: kašnjenje, kasniti
  hu: késés, késik
  it: ritardo, treno in ritardo
  lt: vėlavimas, vėluoja
  lv: kavēšanās, kavējas, kavējums
  mt: dewmien, tard, ittardja
  nl: vertraging, te laat, vertraagd
  pl: opóźnienie, opóźniony, spóźnienie
  pt: atraso, comboio atrasado
  ro: întârziere, tren întârziat, întârzie
  sk: meškanie, meškať, oneskorenie
  sl: zamuda, zamujati
  sv: försening, försenad, försenat tåg
  see: timetable, train, punctuality

travel ticket:
  bg: билет, превозен билет, билетче, автобусен билет, билет за автобус
  cs: jízdenka, lístek na autobus, jízdenek, lístek, lístku
  da: billet, billetter, busbillet, enkeltbillet
  de: Fahrkarte, Fahrschein, ?Ticket, Einzelfahrkarte
  el: εισιτήριο, εισιτήρια συγκοινωνιών
  en: travel ticket, ticket, ticketing, bus ticket, metro ticket
  es: billete, tique de transporte, billete de autobús, billete de metro
  et: sõidupilet, pilet, bussipilet, sõidupiletid
  fi: matkalippu, ?lippu, bussilippu, kertalippu
  fr: titre de transport, ?billet, billettique, tickets de métro, ticket de bus
  ga: ticéad taistil, ticéad bus
  hr: vozna karta, prijevozna karta, karta za autobus, autobusna karta
  hu: menetjegy, jegy, buszjegy
  it: biglietto, titolo di viaggio, bigliettazione, biglietto autobus, biglietti metro
  lt: ?bilietas, važiavimo bilietas, autobuso bilietas, e. bilietas
  lv: ?biļete, braukšanas biļete, autobusa biļete, ?biļešu, braukšanas biļešu
  mt: ?biljett, biljetti tat-trasport
  nl: vervoerbewijs, treinkaartje, ?ticket, vervoersbewijs, treinkaartjes, buskaartje, enkele reis
  pl: ?bilety, bilet autobusowy, bilet na autobus
  pt: bilhete, bilhética, título de transporte, bilhete de autocarro, bilhete de metro, passagem, passagens
  ro: bilet, bilet de călătorie, bilet de autobuz, bilet de metrou, titlu de călătorie
  sk: cestovný lístok, lístok, lístok na autobus, lístky
  sl: vozovnica, karta za avtobus, avtobusna karta
  sv: biljett, färdbiljett, bussbiljett, enkelbiljett
  see: public transport, passenger, fare, transit ticket outlet
  see da: rejsekort
  see el: ATH.ENA card
  see et: ühiskaart
  see sl: Urbana

fare:
  bg: цена на билета
  cs: jízdné
  da: billetpris
  de: Fahrpreis, Beförderungstarif, Ticketpreise, Fahrkartenpreise
  el: κόμιστρο
  en: fare, ticket price
  es: tarifa de transporte, precio del billete
  et: piletihind, piletihinna
  fi: matkalipun hinta
  fr: tarif de transport, prix du billet, tarif des transports
  ga: táille taistil, táillí taistil
  hr: cijena vozne karte
  hu: jegyár
  it: tariffa di trasporto, prezzo del biglietto, tariffe trasporto
  lt: bilietų kainos
  lv: biļešu cenas, braukšanas maksa
  mt: nol tal-linja
  nl: ritprijs, vervoertarief
  pl: opłata za przejazd, cena biletu
  pt: tarifa de transporte
  ro: tarif de călătorie
  sk: cestovné
  sl: cena vozovnice
  sv: biljettpris
  see: travel ticket, free public transport

passenger:
  bg: пътник, пътници, пътнически
  cs: cestující
  da: passager, passagertal, rejsende
  de: Fahrgast, Passagier, Fahrgastzahlen, Bahnreisende
  el: επιβάτης, επιβατική κίνηση
  en: passenger, ridership, travellers
  es: pasajero, viajero
  et: reisija
  fi: matkustaja, matkustajamäärä
  fr: passager, voyageur, passagers, usagers des transports
  ga: paisinéir, paisinéirí
  hr: putnik, putnici
  hu: utas, utasforgalom, utasszám, utasforgalmi, utasszámok
  it: passeggero, viaggiatore
  lt: keleivis
  lv: pasažieris
  mt: passiġġier
  nl: passagier, reiziger
  pl: pasażer, pasażerowie, podróżny
  pt: passageiro, utentes dos transportes
  ro: pasager, călător
  sk: cestujúci, pasažier
  sl: potnik
  sv: passagerare, resenär, resenärer, passagerarantal
  see: public transport, travel ticket, ridership

bicycle:
  bg: велосипед, колело, велосипеден, велосипедни
  cs: ?kola, jízdní kolo, bicykl, cyklo
  da: cykel
  de: Fahrrad, ?Rad, Velo, Bike, Fahrräder
  el: ποδήλατο, ποδηλατικός
  en: bicycle, bike
  es: bicicleta, bici, bicis
  et: jalgratas, rattad, jalgrattad, ratas
  fi: polkupyörä, pyörä, fillari
  fr: vélo, bicyclette, vélos
  ga: rothar, rothair
  hr: bicikl, biciklistički
  hu: kerékpár, bicikli, bicaj, bringa
  it: bicicletta, bici
  lt: dviratis, dviračių
  lv: velosipēds, ritenis, velo
  mt: rota, bicycle
  nl: fiets, fietsen, rijwiel
  pl: rower, rowerowy
  pt: bicicleta, bici, bike
  ro: bicicletă
  sk: bicykel, bicykle, cyklo
  sl: kolo, kolesa, bicikel, kolesarski
  sv: cykel, cyklar
  see: cycle path, bike sharing, mountain bike, cycling, cyclist, bicycle traffic

cycling:
  bg: колоездене, колоездач, велосипедист
  cs: cyklistika, cyklista
  da: cykling, cykle, cyklist, cykeltrafik
  de: Radverkehr, radfahren
  el: ποδηλασία
  en: cycling, cyclist
  es: ciclismo, ciclista
  et: rattasõit, rattur, jalgrattur
  fi: pyöräily, pyöräilijä
  fr: cyclisme, cycliste, cycliste urbain
  ga: rothaíocht, rothaí, rothaithe, rothaíochta
  hr: biciklizam, biciklist
  hu: kerékpározás, biciklizni, biciklis
  it: ciclismo, ciclista
  lt: dviratininkas
  lv: riteņbraukšana, velosipēdists
  mt: ċikliżmu, ċiklist
  nl: fietser, fietsverkeer
  pl: ruch rowerowy, rowerzysta, cyklista, rowerzyści, cykliści
  pt: ciclismo, ciclista
  ro: ciclism, bicicliști
  sk: cyklistika, cyklista
  sl: kolesarjenje, kolesar, kolesarji
  sv: cykling, cyklist, cykeltrafik
  see: bicycle, cycle path, bicycle traffic, cyclist
  broader: active travel

cycle path:
  bg: велоалея, велосипедна алея, веломрежа
  cs: cyklostezka, cyklotrasa, cyklostezek
  da: cykelsti, cykelrute
  de: Radweg, Fahrradweg, Radroute, Radwegenetz, Radverkehrsanlage, Radlweg
  el: ποδηλατόδρομος, ποδηλατική διαδρομή
  en: cycle path, bike lane, cycle route, cycle lane, bike path, cycleway
  es: carril-bici, vía ciclista, ciclovía, carril para bicis, carriles bici, vías ciclistas, bicisenda
  et: jalgrattatee, rattatee, kergliiklustee
  fi: pyörätie, pyöräreitti, pyöräilyreitti, pyöräilyväylä, pyöräteiden
  fr: piste cyclable, aménagement cyclable, bandes cyclables, cyclable, véloroute
  ga: cosán rothaíochta, raon rothar, lána rothar, raonta rothar
  hr: biciklistička staza, biciklistička ruta
  hu: kerékpárút, bicikliút, kerékpárutak, bringaút, bicikliutak, bringautak
  it: pista ciclabile, ciclovia, ciclabile, corsia ciclabile, percorso ciclabile, piste ciclabili
  lt: dviračių takas, dviračių maršrutas
  lv: veloceliņš, veloceļš, velo maršruts
  mt: korsija tar-roti, mogħdija għar-roti, bike lane
  nl: fietspad, fietsroute, fietsroutes, fietsnetwerk, fietsinfrastructuur, fietspaden
  pl: ścieżka rowerowa, droga rowerowa, trasa rowerowa, DDR, ścieżek rowerowych, drogi dla rowerów
  pt: ciclovia, via ciclável, pista ciclável, ecopista, vias cicláveis, faixa para bicicletas
  ro: pistă de biciclete
  sk: cyklotrasa, cyklochodník, cyklistická trasa, cyklocesta
  sl: kolesarska steza, kolesarska pot
  sv: cykelväg, cykelbana, cykelled, cykelnät
  see: bicycle, road, greenway, cycle highway, cycling map, cycle route, bicycle parking, bicycle counter

bike sharing:
  bg: споделени велосипеди
  cs: sdílená kola
  da: bycykel, delecykel, bycykler
  de: Bikesharing, Leihfahrrad, Leihräder, Stadträder
  el: κοινόχρηστα ποδήλατα, ποδήλατα πόλης
  en: bike sharing, city bikes, bike share, public bikes
  es: bicicletas compartidas, bicicleta pública, bicis públicas, préstamo de bicicletas, préstamo de bicis, usos de bicicletas, bicis de alquiler
  et: rattaringlus
  fi: kaupunkipyörä, lainapyörä, kaupunkipyörät
  fr: vélos en libre-service, vélopartage, vélo en libre-service, VLS
  ga: comhroinnt rothar
  hr: javni bicikli
  hu: közbringa, bérbicikli
  it: bike sharing, bici condivise
  lt: dviračių dalijimasis
  lv: velosipēdu koplietošana
  mt: kondiviżjoni tar-roti
  nl: deelfiets, deelfietsen
  pl: rower miejski, wypożyczenia rowerów
  pt: bicicletas partilhadas, bikesharing
  ro: bike sharing, bikesharing
  sk: zdieľané bicykle, bikesharing
  sl: izposoja koles, souporaba koles
  sv: lånecykel, lånecyklar
  see: bicycle, car sharing, bicycle rental, electric scooter, shared mobility
  broader: bicycle rental
  see cs: Rekola, nextbike
  see es: Bicing, BiciMAD
  see fr: Vélib
  see hr: nextbike, bajs
  see hu: Bubi
  see it: BikeMi
  see lt: Cyclocity
  see nl: OV-fiets
  see pl: Veturilo
  see sl: BicikeLJ

bicycle rental:
  bg: велосипеди под наем, колело под наем, наем на велосипед
  cs: půjčovna kol, půjčit kolo
  da: cykeludlejning, leje cykel, lejecykel, cykelleje
  de: Fahrradverleih, Fahrrad mieten
  el: ενοικίαση ποδηλάτων
  en: bike rental, bike hire, rent a bike, hire a bike
  es: alquiler de bicicletas, alquiler de bicis, alquilar bici
  et: rattalaenutus, jalgrattarent, rattarent, jalgrataste rent, rattalaenutused, jalgrattarendi
  fi: pyörävuokraus, vuokrapyörä, pyörän vuokraus, pyörävuokrauksen
  fr: location de vélos, louer un vélo
  ga: rothair ar cíos
  hr: najam bicikala, najam bicikla
  hu: kerékpárkölcsönzés, biciklikölcsönzés, bicikli bérlése
  it: noleggio biciclette, noleggio bici, affitto bici
  lt: dviračių nuoma, dviračių nuomos punktas
  lv: velosipēdu noma, velo noma, riteņu noma
  mt: kiri tar-roti, roti għall-kera
  nl: fietsverhuur, fiets huren, fietsverhuurder
  pl: wypożyczalnia rowerów, wypożyczyć rower
  pt: aluguer de bicicletas, alugar bicicleta
  ro: închiriere biciclete, biciclete de închiriat, închiriez bicicletă
  sk: požičovňa bicyklov, požičať bicykel
  sl: najem kolesa
  sv: cykeluthyrning, hyra cykel, hyrcykel, hyrcyklar
  see: bike sharing

car sharing:
  bg: споделено ползване на автомобили, споделени автомобили, carsharing
  cs: sdílení aut, carsharing
  da: delebil, delebilsordning, dele bil
  de: Carsharing, Auto teilen, Carsharing-Station, Gemeinschaftsauto, Teilauto
  el: κοινή χρήση αυτοκινήτων, car sharing
  en: car sharing, carshare, car club
  es: coche compartido, carsharing, car sharing
  et: autojagamine, autojagamisteenus, autojagamise
  fi: yhteiskäyttöauto, auton jakaminen
  fr: autopartage, voiture partagée, auto-partage
  ga: comhroinnt carranna
  hr: dijeljenje automobila, carsharing, car sharing
  hu: autómegosztás, közösségi autó, autót megosztani
  it: car sharing, auto condivisa
  lt: dalijimasis automobiliais, automobilių dalijimasis
  lv: automašīnu koplietošana, auto koplietošana
  mt: kondiviżjoni tal-karozzi
  nl: autodelen, deelauto, deelauto's, auto delen, autodeelplaats, deelwagen
  pl: współdzielenie samochodów, carsharing, car sharing, wynajem na minuty, auta na minuty, samochody na minuty
  pt: carsharing, partilha de automóveis, partilha de carro
  ro: partajarea mașinii, car sharing
  sk: zdieľanie áut, carsharing
  sl: souporaba avtomobilov, car sharing, deljenje avtomobila
  sv: bilpool, bildelning, dela bil
  see: car, bike sharing, car rental, carpooling
  see bg: BlaBlaCar
  see cs: BlaBlaCar
  see da: GoMore
  see en: BlaBlaCar
  see es: BlaBlaCar
  see et: Bolt Drive, CityBee
  see fr: BlaBlaCar
  see hr: BlaBlaCar
  see hu: Oszkár telekocsi
  see it: BlaBlaCar
  see lt: CityBee, Bolt Drive
  see lv: CityBee, Bolt Drive
  see pl: BlaBlaCar
  see pt: BlaBlaCar
  see ro: BlaBlaCar
  see sk: BlaBlaCar
  see sl: prevozi.org

carpooling:
  bg: споделено пътуване
  cs: spolujízda
  da: samkørsel
  de: Mitfahrgelegenheit, Fahrgemeinschaft, Mitfahrzentrale
  el: συνεπιβατισμός, carpooling
  en: carpooling, ride sharing, lift share
  es: compartir coche, viaje compartido
  et: sõidujagamine, sõidujagamise
  fi: kimppakyyti, kimppakyydit
  fr: covoiturage, co-voiturage
  ga: carrchomhroinnt
  hr: dijeljenje vožnje
  hu: telekocsi
  it: carpooling, car pooling, passaggio in auto
  lt: kelionių bendrakeleiviai, pavėžėjimas
  lv: kopbraukšana
  mt: carpooling
  nl: carpoolen, meerijden, carpool
  pl: wspólne przejazdy, carpooling, wspólne dojazdy
  pt: boleia partilhada, carona, boleia
  ro: ridesharing, carpooling
  sk: spolujazda
  sl: sopotništvo
  sv: samåkning, samåka
  see: car sharing, carpool car park

car rental:
  bg: коли под наем, рент а кар, rent a car, наем на кола, автомобил под наем
  cs: půjčovna aut, autopůjčovna, půjčení auta, půjčit auto, pronájem auta, rent a car, autopůjčoven
  da: biludlejning, lejebil, leje bil, billeje, udlejningsbil
  de: Autovermietung, Mietwagen, Auto mieten, Leihwagen, Mietauto
  el: ενοικίαση αυτοκινήτων, rent a car, νοικιάζω αυτοκίνητο, ενοικιαζόμενα αυτοκίνητα
  en: car rental, car hire, rent a car, hire a car, rental car
  es: alquiler de coches, coche de alquiler, rent a car, alquiler de vehículos
  et: autorent, rendiauto, auto rent, autorendi
  fi: autovuokraamo, vuokra-auto, auton vuokraus
  fr: location de voitures, voiture de location, louer une voiture, location de véhicule
  ga: carr ar cíos, fruiliú carranna, carr a fhruiliú, fruiliú cairr
  hr: najam automobila, rent a car, najam auta, najam vozila, iznajmljivanje auta
  hu: autókölcsönzés, autóbérlés, autót bérelni, bérautó, autókölcsönző, gépkocsikölcsönzés, gépkocsibérlés
  it: autonoleggio, noleggio auto, rent a car
  lt: automobilių nuoma, auto nuoma, nuomoti automobilį
  lv: auto noma, automašīnu noma, īrēt auto
  mt: kiri tal-karozzi, karozzi għall-kera, rent a car
  nl: autoverhuur, huurauto, auto huren, autohuur, huurauto's
  pl: wypożyczalnia samochodów, wynajem samochodów, wypożyczyć samochód, wynająć samochód, rent a car, wynajem aut
  pt: aluguer de automóveis, rent a car, alugar carro, aluguer de carros, aluguel de carros
  ro: închirieri auto, închirieri mașini, rent a car, închiriez mașină, mașini de închiriat
  sk: autopožičovňa, prenájom áut, požičať auto, požičovňa áut, rent a car
  sl: najem avtomobila, najem vozil, rent a car, najem avta, izposoja avta
  sv: biluthyrning, hyrbil, hyra bil, biluthyrare
  see: car, car sharing
  see it: noleggio a lungo termine
  see lt: mikroautobusų nuoma
  see lv: mikroautobusa noma
  see pt: alugar carrinha
  see ro: închirieri dube

electric vehicle:
  bg: електромобил, електрическо превозно средство, електрическа кола, електрически автомобил
  cs: elektromobil, elektromobilita, elektrické vozidlo, elektroauto, elektrické auto, elektrických vozidel
  da: elbil, elektrisk køretøj, eldrevet bil
  de: Elektroauto, Elektromobilität, E-Auto, Elektrofahrzeug, Elektroautos, E-Autos, E-Mobilität
  el: ηλεκτρικό όχημα, ηλεκτρικό αυτοκίνητο, ηλεκτροκίνηση, ηλεκτροκίνητο, EV
  en: electric vehicle, EV, electric car, e-mobility
  es: vehículo eléctrico, coche eléctrico, electromovilidad
  et: elektriauto, elektrisõiduk, elektromobiil, EV, elektromobiili
  fi: sähköauto, sähköajoneuvo, täyssähköauto
  fr: véhicule électrique, voiture électrique, électromobilité, VE
  ga: feithicil leictreach, carr leictreach, carranna leictreacha, feithiclí leictreacha, EV
  hr: električno vozilo, električni automobil, elektromobilnost, električni auti
  hu: elektromos autó, elektromos jármű, villanyautó, e-autó
  it: veicolo elettrico, auto elettrica, mobilità elettrica, macchina elettrica
  lt: elektromobilis, elektrinis automobilis, EV
  lv: elektromobilis, elektroauto, elektriskais auto, EV
  mt: vettura elettrika, karozza elettrika, EV, vetturi elettriċi, karozzi elettriċi
  nl: elektrische auto, elektrisch voertuig, elektrisch rijden, elektrische auto's, EV, elektrische wagen
  pl: samochód elektryczny, pojazd elektryczny, elektromobilność, elektryk samochód, auto elektryczne
  pt: veículo elétrico, carro elétrico, mobilidade elétrica, automóvel elétrico
  ro: vehicul electric, mașină electrică, electromobilitate, vehicule electrice
  sk: elektromobil, elektromobilita, elektrické vozidlo, elektroauto, elektrické auto, elektrických vozidiel
  sl: električno vozilo, električni avto, elektromobilnost, e-vozilo, električni avtomobili
  sv: elbil, elfordon, elektriskt fordon, elektrisk bil, eldriven
  see: charging station, car, hybrid car, plug-in hybrid, hydrogen vehicle, sustainable mobility
  broader: vehicle
  see bg: Tesla, Тесла
  see cs: Tesla
  see fi: hybridi
  see hr: Tesla
  see pl: Tesla
  see ro: Rabla Plus
  see sk: Tesla
  see sl: Tesla

charging station:
  bg: зарядна станция, зарядна точка, зарядно за кола, зареждане на кола, зарядни
  cs: dobíjecí stanice, nabíjecí stanice, nabíječka, dobíjení, nabíjení, nabíjet, nabíječek
  da: ladestander, ladestation, oplade elbil, lader til elbil, opladning
  de: Ladestation, Ladesäule, Ladepunkt, Ladeinfrastruktur, E-Ladestation, Stromtankstelle
  el: σταθμός φόρτισης, σημείο φόρτισης, φορτιστής, φόρτιση αυτοκινήτου, φόρτιση
  en: charging station, charging point, EV charger, charge electric car, EV charging
  es: punto de recarga, estación de carga, electrolinera, cargador eléctrico, cargar coche eléctrico, recarga eléctrica, cargador de coche, cargadores, cargadores eléctricos
  et: laadimisjaam, laadimispunkt, elektriauto laadija, laadija, laadimispunktid, laadimine
  fi: latausasema, latauspiste, sähköauton lataus
  fr: borne de recharge, IRVE, station de recharge, borne électrique, recharger sa voiture
  ga: stáisiún luchtaithe, pointe luchtaithe, luchtú, luchtaire cairr, luchtaithe
  hr: punionica, stanica za punjenje, punjač, punjenje auta
  hu: töltőállomás, elektromos töltő, töltőpont, autótöltő, elektromosautó-töltő, töltőoszlop, töltés
  it: colonnina di ricarica, stazione di ricarica, punto di ricarica, colonnine, ricarica auto elettriche, ricaricare l'auto
  lt: įkrovimo stotelė, įkrovimo prieiga, įkrovimas, elektromobilio įkroviklis
  lv: uzlādes stacija, uzlādes punkts, uzlāde, uzlāžu
  mt: stazzjon tal-iċċarġjar, punt tal-iċċarġjar, iċċarġjar, chargers, ċarġer
  nl: laadpaal, laadstation, laadpunt, laadinfrastructuur, auto opladen, laadpalen, oplaadplaats, oplaadpunt
  pl: stacja ładowania, punkt ładowania, ładowarka, ładowanie samochodu, ładowarek
  pt: posto de carregamento, ponto de carregamento, carregador elétrico, carregar carro elétrico
  ro: stație de încărcare, punct de încărcare, încărcător mașină electrică, încărcare auto electric
  sk: nabíjacia stanica, nabíjací bod, nabíjačka, nabíjanie, nabíjať, dobíjanie, nabíjačiek
  sl: polnilnica, polnilna postaja, polnjenje avta, polnilec, polnilca
  sv: laddstation, laddstolpe, laddpunkt, ladda elbil, laddplats
  see: electric vehicle, petrol station
  see fi: kotilatausasema

petrol station:
  bg: бензиностанция, зареждане с гориво
  cs: čerpací stanice, benzinka, benzinová pumpa, tankování, benzinek
  da: tankstation, benzinstation, tanke, benzintank
  de: Tankstelle, Zapfsäule, tanken
  el: πρατήριο καυσίμων, βενζινάδικο, πρατήρια
  en: petrol station, filling station, gas station, fuel station
  es: gasolinera, estación de servicio, surtidor, estaciones de servicio
  et: tankla, bensiinijaam
  fi: huoltoasema, bensa-asema, tankata, bensis
  fr: station-service, station essence, pompe à essence
  ga: stáisiún peitril, stáisiúin peitril
  hr: benzinska postaja, benzinska crpka, benzinska, pumpa benzin
  hu: benzinkút, üzemanyagtöltő állomás, benzinkutak, tankolás, tankolni
  it: distributore di carburante, stazione di servizio, benzinaio, distributori di benzina, benzinai, pompa di benzina, impianti di carburante, distributori carburanti
  lt: degalinė
  lv: degvielas uzpildes stacija, benzīntanks, DUS
  mt: pompa tal-petrol, stazzjon tal-petrol
  nl: tankstation, benzinestation, tanken, benzinepomp
  pl: stacja benzynowa, stacja paliw, tankowanie
  pt: posto de combustível, bomba de gasolina, postos de gasolina, gasolineira
  ro: benzinărie, stație de carburanți, pompă de benzină, stație peco, peco
  sk: čerpacia stanica, benzínka, benzínová pumpa, tankovanie, benzínok
  sl: bencinska črpalka, bencinski servis, bencinska, tankanje
  sv: bensinstation, tankstation, mack, tanka, bensinmack
  see: charging station, vehicle, fuel, petrol, diesel
  see et: Circle K
  see hr: INA
  see lt: kuras automobiliui
  see pl: CPN, Orlen

freight transport:
  bg: товарен превоз, превоз на товари, товарен, товари, товарни
  cs: nákladní doprava, přeprava zboží, nákladní
  da: godstransport, gods, godstrafik, fragte gods, ?fragt
  de: Güterverkehr, Gütertransport, Fracht, Frachtverkehr, Fracht verschicken
  el: εμπορευματικές μεταφορές, μεταφορά εμπορευμάτων, φορτίο
  en: freight transport, freight, cargo, goods transport
  es: transporte de mercancías, ?carga, flete
  et: kaubavedu, veos, kaubaveod, veosed
  fi: tavaraliikenne, tavarakuljetus, rahti, tavarankuljetus, rahtikuljetus, rahdit, tavaraliikenteen
  fr: transport de marchandises, fret, cargaison, marchandises transport
  ga: iompar lasta, lastas, lastais
  hr: prijevoz tereta, prijevoz robe, teretni
  hu: áruszállítás, teherszállítás, árufuvarozás, fuvar, fuvarozni, rakomány
  it: trasporto merci, carico merci
  lt: krovinių vežimas, krovinys
  lv: kravu pārvadājumi, krava
  mt: trasport tal-merkanzija, merkanzija, cargo
  nl: goederenvervoer, vrachtvervoer, vracht, vrachtverkeer, cargo, goederentransport
  pl: transport towarowy, przewóz towarów, fracht
  pt: transporte de mercadorias, frete, ?carga
  ro: transport de marfă, transport de mărfuri, transporturi de marfă, cargo
  sk: nákladná doprava, preprava tovaru, nákladný
  sl: tovorni promet, prevoz blaga, tovor, tovorni, prevoz tovora
  sv: godstransport, gods, frakt, godstrafik
  see: logistics, truck, transport, road haulage, freight forwarding, heavy traffic
  broader: transport
  see da: fragtmand, fragtmænd
  see sv: fraktbolag

truck:
  bg: камион, товарен автомобил, тир
  cs: kamion, nákladní auto, nákladní vozidlo, náklaďák, tahač, nákladních vozidel
  da: lastbil, sættevogn
  de: Lkw, Lastwagen, Lastkraftwagen, Lkws, ?Laster
  el: φορτηγό, νταλίκα
  en: truck, lorry, heavy goods vehicle, HGV
  es: camión, vehículo pesado, tráiler, tráileres
  et: veoauto, veok, rekka
  fi: kuorma-auto, rekka, rekat
  fr: camion, poids lourd, PL
  ga: leoraí, trucail, leoraithe
  hr: kamion, teretno vozilo, šleper
  hu: teherautó, kamion, tehergépkocsi, kamionok
  it: camion, autocarro, mezzo pesante, TIR
  lt: sunkvežimis, vilkikas, sunkvežimiai, fūra, krovininis automobilis
  lv: kravas automašīna, kravas auto, fūre, kravas mašīna, kravas automobilis
  mt: trakk
  nl: vrachtwagen, vrachtauto, vrachtwagens, truck, camion
  pl: ciężarówka, samochód ciężarowy, ?TIR, ciężarówek
  pt: camião, veículo pesado, camiões, caminhão, caminhões, pesados
  ro: camion, autocamion, camioane, TIR, tiruri
  sk: kamión, nákladné auto, nákladné vozidlo, ťahač, nákladných vozidiel
  sl: tovornjak, tovorno vozilo, kamion, vlačilec, vlačilca
  sv: lastbil, långtradare
  see: freight transport, van, lorry driver, heavy traffic, vehicle
  see bg: бус
  see hr: kombi
  see ro: camionetă
  broader: vehicle

logistics:
  bg: логистика, логистичен
  cs: logistika, logistický
  da: logistik, logistikfirma
  de: Logistik
  el: εφοδιαστική, logistics
  en: logistics, logistics company
  es: logística, operador logístico
  et: logistika, logistikafirma
  fi: logistiikka, logistinen, logistisen
  fr: logistique, logisticien
  ga: lóistíocht, lóistíochta
  hr: logistika, logistički
  hu: logisztika, logisztikai
  it: logistica, operatore logistico
  lt: logistika
  lv: loģistika
  mt: loġistika, logistics
  nl: logistiek, logistiek dienstverlener
  pl: logistyka, logistyczny, TSL
  pt: logística, operador logístico
  ro: logistică, operator logistic
  sk: logistika, logistický
  sl: logistika, logistični
  sv: logistik, logistikföretag
  see: freight transport, warehouse, delivery, freight forwarding, supply chain
  see el: 3PL
  see en: 3PL
  see fr: plateforme logistique, 3PL
  see sv: tredjepartslogistik

freight forwarding:
  bg: спедитор, спедиция
  cs: zasilatelství, spedice
  da: speditør, spedition
  de: Spedition, Spediteur
  el: διαμεταφορά
  en: freight forwarding
  es: transitario
  et: ekspedeerimine, ekspedeerimise
  fi: huolinta, huolintaliike
  fr: transitaire, commissionnaire de transport
  ga: seoladh lasta
  hr: špedicija, špediter
  hu: szállítmányozás, szállítmányozó, speditőr
  it: spedizioniere, spedizionieri
  lt: ekspedijavimas, ekspeditorius
  lv: ekspeditors
  mt: spedizzjoni tal-merkanzija
  nl: expeditie, expediteur
  pl: spedycja, spedytor
  pt: transitário
  ro: expediție de mărfuri
  sk: špedícia, zasielateľstvo, špedícií
  sl: špedicija, špediter
  sv: spedition, speditör
  see: logistics, freight transport, transport company
  broader: logistics

delivery:
  bg: доставка, доставки, доставям, доставка до дома
  cs: doručení, rozvoz, dodání, doručit, dodat, dodávky zboží, doprava zboží
  da: levering, udbringning, levere, hjemmelevering, bringe ud
  de: Lieferung, Zustellung, Lieferdienst, liefern, Lieferservice, Versand, Lieferverkehr
  el: παράδοση, διανομή, ντελίβερι, παράδοση στο σπίτι, delivery, κατ' οίκον παράδοση
  en: delivery, deliver, home delivery
  es: ?entrega, ?reparto, entrega a domicilio, envío a domicilio
  et: kohaletoimetamine, tarne, kättetoimetamine, kojuvedu, kulleriteenus, tarnimine
  fi: toimitus, kotiinkuljetus, toimittaa, toimitukset, kuljetus kotiin, jakelu, kotiinkuljetuksen
  fr: livraison, livraison à domicile, livrer
  ga: seachadadh, seachadtaí
  hr: dostava, isporuka, dostaviti, dostava na kuću, isporučiti
  hu: kiszállítás, házhozszállítás, kézbesítés, szállítani házhoz, házhoz szállítás, kiszállítani, kézbesíteni
  it: consegna, consegna a domicilio
  lt: pristatymas, atvežimas
  lv: piegāde, piegādāt, piegāžu
  mt: kunsinna, twassil, delivery
  nl: ?levering, bezorging, bezorgdienst, thuisbezorgd
  pl: ?dostawa, doręczenie, dostarczać, wysyłka, dowóz, wysyłek
  pt: entrega, entregas ao domicílio, entrega em casa, delivery
  ro: livrare, livrări, livrare la domiciliu
  sk: doručenie, donáška, dodávka tovaru, doručiť, dodať, dovoz tovaru domov, rozvoz
  sl: dostava, dobava, dostaviti, dostava na dom
  sv: leverans, hemleverans, leverera, leveranser, hemkörning, utkörning
  see: parcel, logistics
  see es: repartidor
  see fr: livreur
  see lt: Wolt
  see lv: Wolt
  see ro: livratori

parcel:
  bg: колет, пратка
  cs: balík, zásilka, balíček, zásilek
  da: pakke, forsendelse, sende pakke
  de: ?Paket, ?Sendung, Päckchen
  el: δέμα, αποστολή δεμάτων
  en: parcel, shipment, package delivery, send a parcel
  es: paquete postal, paquetería, ?envío, ?paquetes, enviar un paquete
  et: postipakk, saadetis, pakk, pakid
  fi: paketti, lähetys, lähettää paketti
  fr: colis, envoi postal
  ga: beart poist, beart, bearta, pacáiste poist
  hr: poštanski paket, pošiljka, paket, dostava paketa, pošiljaka
  hu: postai csomag, küldemény, ?csomag, csomagküldés
  it: pacco, spedizione, spedire un pacco, spedizioni
  lt: siunta, siuntinys
  lv: sūtījums, paka
  mt: pakkett postali, pakketti
  nl: ?pakket, pakketpost, ?zending, pakje
  pl: paczka, przesyłka, paczek, przesyłek
  pt: encomenda postal, remessa, encomendas postais, ?pacote, envio de encomendas
  ro: colet, expediere, trimit colet, expediez colet
  sk: balík, zásielka, balíček, zásielok
  sl: paket, pošiljka, dostava paketov
  sv: paket, försändelse, skicka paket
  see: delivery, postal service, parcel locker, courier, parcel shop, shipment tracking
  see bg: Еконт, Спиди
  see cs: Zásilkovna
  see da: PostNord, GLS
  see de: DHL
  see fi: Matkahuolto
  see fr: Colissimo, Chronopost
  see nl: PostNL
  see pt: seguir encomenda
  see ro: urmărire colet, easybox
  see sk: Packeta
  see sv: PostNord

courier:
  bg: куриер, куриерски
  cs: kurýr, kurýrní
  da: kurer
  de: Paketdienst, Kurier
  el: κούριερ, courier, ταχυμεταφορά
  en: courier
  es: mensajería, mensajero
  et: kuller
  fi: kuriiri, pakettipalvelu
  fr: coursier
  ga: cúiréir, cúiréirí
  hr: kurir
  hu: futárszolgálat, futár
  it: corriere, corrieri
  lt: kurjeris, kurjeriai
  lv: kurjers
  mt: kurrier, courier
  nl: koerier, koeriersdienst
  pl: kurier, kurierski
  pt: estafeta
  ro: curier
  sk: kuriér, kuriérsky
  sl: kurir, kurirski
  sv: budfirma, ?bud
  see: parcel, parcel locker, parcel shop
  broader: delivery

postal service:
  bg: поща, пощенски услуги, пощенски
  cs: pošta, poštovní služby, poštovní, poštovních služeb
  da: post, postvæsen
  de: Post, Postdienst
  el: ταχυδρομείο, ταχυδρομικές υπηρεσίες, ταχυδρομικός
  en: postal service, ?post, postal
  es: servicio postal, correo postal
  et: postiteenus, postiteenused
  fi: postipalvelu, posti
  fr: service postal, courrier
  ga: seirbhís poist
  hr: poštanske usluge, pošta, poštanski
  hu: postai szolgáltatás, posta
  it: servizio postale, ?poste
  lt: pašto paslaugos, paštas
  lv: pasta pakalpojumi, pasts
  mt: servizz postali, posta, postali
  nl: postdienst, ?post
  pl: usługi pocztowe, poczta
  pt: serviço postal, correios
  ro: servicii poștale, poștă
  sk: pošta, poštové služby, poštový, poštových služieb
  sl: poštne storitve, pošta, poštni
  sv: posttjänst, post
  see: parcel, letter box, post office, postage stamp, delivery, postman
  see bg: писмо, Български пощи
  see cs: Česká pošta, dopis
  see da: brev
  see el: ΕΛΤΑ, γράμμα
  see es: carta certificada
  see et: Omniva, kirja saatmine
  see fi: kirje, kirjeet
  see fr: La Poste
  see ga: litir, litreacha
  see hr: pismo
  see hu: levél, levelek
  see it: Poste Italiane
  see lt: laiškas
  see lv: vēstule
  see mt: MaltaPost, ittra
  see nl: brieven
  see pt: CTT, carta registada
  see ro: Poșta Română, scrisoare
  see sk: Slovenská pošta, list
  see sl: Pošta Slovenije, pismo
  see sv: brev, Postnord brev

post office:
  bg: пощенски клон
  cs: pobočka pošty
  da: posthus
  de: Postfiliale, Postamt, Postämter
  el: ταχυδρομικό κατάστημα
  en: post office
  es: oficina de correos, estafeta de correos, estafeta
  et: postkontor, postiasutus, postiasutused
  fi: postitoimisto
  fr: bureau de poste
  ga: oifig an phoist, oifigí poist
  hr: poštanski ured
  hu: postahivatal
  it: ufficio postale
  lt: pašto skyrius
  lv: pasta nodaļa
  mt: uffiċċju postali
  nl: postkantoor, postpunt
  pl: urząd pocztowy, urzędy pocztowe, placówka pocztowa
  pt: estação de correios
  ro: oficiu poștal, oficii poștale
  sk: poštový úrad
  sl: poštni urad
  sv: postkontor
  see: postal service, postman, postage stamp, letter box

warehouse:
  bg: склад, складова база, складиране, складов, складирам
  cs: sklad, skladová hala, skladování zboží, skladovat, skladovací, skladování
  da: lagerbygning, lagerhotel, lagerhal, lagerplads til leje
  de: Lagerhaus, Lagerhalle, Lagerlogistik, Lagerraum, Lagerfläche
  el: αποθήκη, αποθήκη εμπορευμάτων, αποθήκευση εμπορευμάτων, αποθήκευση προϊόντων
  en: warehouse, warehousing, ?depot
  es: almacén logístico, almacén de mercancías, ?almacenes, ?almacén, almacenaje
  et: kaubaladu, laohoone, laondus, laod, laopind, ladu, ladustamine
  fi: varasto, varastointi, varastohalli, varastoinnin
  fr: entrepôt, entreposage, stockage de marchandises
  ga: stóras earraí, trádstóras, stórais, stóráil earraí, trádstórais
  hr: skladište, skladištenje robe, skladištiti, skladišni
  hu: raktár, raktározás, bérraktár
  it: magazzino, ?deposito, stoccaggio merci
  lt: prekių sandėlis, sandėliavimas, sandėlis
  lv: noliktava, uzglabāšana
  mt: maħżen, ħżin ta' merkanzija, mħażen, warehouse, storage tal-merkanzija
  nl: magazijn, pakhuis, opslagloods, ?loods, pakhuizen
  pl: magazyn, magazynowanie towarów, magazynować, ?składowanie, ?skład
  pt: armazém, armazenagem, armazéns, almoxarifado
  ro: depozit de mărfuri, depozitare mărfuri, ?depozite, ?depozitare, spațiu de depozitare
  sk: sklad, skladová hala, skladovanie tovaru, skladovať, skladovanie, skladový
  sl: skladišče, skladiščenje blaga, skladiščiti, skladiščni
  sv: varulager, lagerlokal, lagerhantering, magasin
  see: logistics, inventory, self storage
  see da: lagerstyring, opmagasinering, lagerrum
  see de: Lagerverwaltung
  see es: gestión de almacenes
  see fi: varastonhallinta, varaston vuokraus
  see fr: gestion d'entrepôt
  see ga: aonad stórála
  see hu: raktárkezelés, raktárbérlés, csarnok
  see it: gestione magazzino
  see lv: noliktavu pārvaldība
  see nl: magazijnbeheer
  see pl: gospodarka magazynowa
  see pt: gestão de armazéns, guarda-móveis
  see sv: hyra förråd, förråd

shipping container:
  bg: товарен контейнер, морски контейнер, ?контейнер
  cs: přepravní kontejner, lodní kontejner, ?kontejner
  da: fragtcontainer, skibscontainer, ?container
  de: Seecontainer, Frachtcontainer, ?Container
  el: εμπορευματοκιβώτιο, κοντέινερ μεταφοράς, εμπορευματοκιβώτια, ?κοντέινερ
  en: shipping container, freight container, TEU, ?container
  es: contenedor marítimo, contenedor de carga, contenedores marítimos, container, ?contenedor
  et: merekonteiner, kaubakonteiner, ?konteiner
  fi: merikontti, rahtikontti, ?kontti
  fr: conteneur maritime, conteneur de fret, container maritime, EVP, ?conteneur
  ga: coimeádán lastais
  hr: brodski kontejner, teretni kontejner, ?kontejner
  hu: szállítókonténer, hajókonténer, ?konténer
  it: container marittimo, container merci, containers marittimi, ?container
  lt: jūrinis konteineris, krovinių konteineris, jūriniai konteineriai, ?konteineris
  lv: jūras konteiners, kravas konteiners, ?konteiners
  mt: kontejner tat-trasport, kontejner tal-merkanzija
  nl: zeecontainer, vrachtcontainer, ?container
  pl: kontener morski, kontener transportowy, ?kontener
  pt: contentor marítimo, contentor de carga, contentores marítimos, contêiner marítimo, ?contentor
  ro: container maritim, container de marfă, containere maritime, containere de marfă, ?container
  sk: prepravný kontajner, lodný kontajner, ?kontajner
  sl: ladijski zabojnik, tovorni zabojnik
  sv: fraktcontainer, sjöcontainer, ?container
  see: freight transport, seaport, ship
  see de: Containerverkehr

ship:
  bg: кораб, плавателен съд, корабен, параход, корабни
  cs: loď, plavidlo, lodní, plavidel
  da: skib, fartøj
  de: Schiff, Seeschiff
  el: πλοίο, σκάφος, καράβι
  en: ship, vessel, ships
  es: buque, barco, embarcación, embarcaciones
  et: laev, veesõiduk
  fi: laiva, alus, alukset
  fr: navire, bateau
  ga: long, soitheach, longa, loinge, soithí
  hr: brod, plovilo, brodski
  hu: hajó, vízi jármű, hajózni
  it: nave, imbarcazione, navi
  lt: laivas
  lv: kuģis
  mt: bastiment, vapur
  nl: schip, zeeschip, vaartuig, schepen, zeeschepen
  pl: statek, jednostka pływająca, statki, okręt, statków
  pt: navio, embarcação, embarcações
  ro: navă, vapor, vapoare
  sk: loď, plavidlo, lodný, plavidiel
  sl: ladja, plovilo, ladijski
  sv: fartyg, skepp
  see: maritime transport, cargo ship, cruise ship, ship traffic, seaport, boat, cruise, automatic identification system

boat:
  bg: лодка
  cs: člun
  da: båd, lystbåd, jolle
  de: Boot, Sportboot
  el: βάρκα
  en: boat, pleasure craft
  es: lancha, embarcación de recreo, barca
  et: paat, väikelaev, paadid
  fi: vene, huvivene
  fr: bateau de plaisance, plaisance, canot, embarcation
  ga: bád, báid
  hr: čamac, čamci, brodica
  hu: csónak, csónakok
  it: barca, nautica da diporto
  lt: valtis, pramoginis laivas, kateris, valčių
  lv: laiva, atpūtas kuģis, kuteris
  mt: dgħajsa, dgħajjes, boat
  nl: boot, pleziervaartuig, sloep
  pl: ?łódź, łódka, łódek
  pt: barco, embarcação de recreio, lancha
  ro: barcă, ambarcațiune de agrement, ambarcațiuni, șalupă
  sk: čln, loďka, lodiek
  sl: čoln
  sv: båt, fritidsbåt
  see: ship, yacht, motorboat, boat hire, marina, boat licence, recreational boating
  see el: φουσκωτό
  see fi: soutuvene
  see it: gommone
  see mt: luzzu
  see sv: roddbåt

yacht:
  bg: яхта, платноходка
  cs: jachta, jachet
  da: sejlbåd
  de: Segelboot, Yacht
  el: ιστιοπλοϊκό, γιοτ
  en: yacht, sailing boat, sailboat
  es: yate, velero
  et: jaht
  fi: purjevene
  fr: voilier, yacht
  ga: luamh
  hr: jahta, jedrilica
  hu: jacht, vitorlás, vitorláshajó, jachtok
  it: yacht, barca a vela
  lt: jachta
  lv: jahta
  mt: jott
  nl: ?jacht, zeilboot
  pl: jacht, żaglówka, żaglówek
  pt: iate, veleiro
  ro: iaht, iahturi
  sk: jachta, plachetnica
  sl: jahta, jadrnica
  sv: segelbåt
  see: boat, marina, motorboat, boat hire, boat licence
  broader: boat

marina:
  bg: яхтено пристанище, марина
  cs: marina, přístaviště jachet
  da: lystbådehavn, marina
  de: Jachthafen, Marina, Sportboothäfen
  el: μαρίνα, τουριστικός λιμένας
  en: marina, yacht harbour
  es: puerto deportivo
  et: jahisadam, väikesadam
  fi: venesatama
  fr: port de plaisance, marina
  ga: muiríne
  hr: marina
  hu: jachtkikötő, vitorláskikötő
  it: porto turistico
  lt: jachtų uostas, mažųjų laivų uostas
  lv: jahtu osta, jahtu piestātne
  mt: marina tal-jottijiet, marini
  nl: jachthaven
  pl: przystań jachtowa, port jachtowy, marina, przystań
  pt: marina, porto de recreio
  ro: port de agrement, marină, porturi de agrement
  sk: prístav jácht, marína
  sl: marina
  sv: småbåtshamn, gästhamn
  see: boat, seaport, mooring
  see fr: amarrer
  see ro: portul Tomis

seaport:
  bg: пристанище, морско пристанище, пристанища, пристанищен, пристанищни
  cs: námořní přístav, přístav, přístavní
  da: havn, søhavn, havneanlæg, erhvervshavn
  de: Hafen, Seehafen, Hafenanlage
  el: λιμάνι, λιμένας, λιμενικός
  en: seaport, harbour, ?port, harbor, ?dock
  es: puerto marítimo, puerto comercial, ?puerto, portuario, puertos marítimos
  et: sadam, meresadam
  fi: satama, merisatama
  fr: port maritime, port de commerce, ?port, portuaire
  ga: calafort, cuan, calafoirt, calaí, port
  hr: morska luka, luka, lučki, pristanište
  hu: kikötő, tengeri kikötő
  it: porto marittimo, ?porto, portuale, scalo marittimo, ?porti
  lt: jūrų uostas, uostas
  lv: osta, jūras osta
  mt: port tal-baħar, ?port
  nl: haven, zeehaven, havens
  pl: port morski, ?port
  pt: porto marítimo, ?porto, portos, portuário, portos marítimos
  ro: port maritim, ?port, porturi, portuar
  sk: námorný prístav, prístav, prístavný
  sl: pristanišče, luka, luški
  sv: hamn, sjöhamn
  see: ship, maritime transport, port authority, inland port, marina, dredging, container ship, bulk cargo
  see el: ΟΛΠ
  see lv: Rīgas brīvosta
  see mt: Freeport
  see nl: Rotterdamse haven
  see ro: portul Constanța
  see sl: Luka Koper
  see sv: Göteborgs hamn

maritime transport:
  bg: морски транспорт, корабоплаване, мореплаване
  cs: námořní doprava, lodní doprava
  da: søfart, søtransport, skibsfart
  de: Seeverkehr, Schifffahrt, Seefahrt
  el: θαλάσσιες μεταφορές, ναυτιλία, ναυτιλιακός
  en: maritime transport, shipping, sea freight, sea transport
  es: transporte marítimo, navegación marítima, transporte por mar
  et: meretransport, laevandus, mereveod, meretranspordi, meretransporti
  fi: merenkulku, meriliikenne, merikuljetus, merenkulun, meriliikenteen
  fr: transport maritime, navigation maritime, fret maritime
  ga: muiriompar, loingseoireacht
  hr: pomorski promet, brodarstvo, pomorstvo
  hu: tengeri szállítás, hajózás
  it: trasporto marittimo, navigazione marittima
  lt: jūrų transportas, laivyba
  lv: jūras transports, kuģniecība, kuģošana
  mt: trasport marittimu, tbaħħir, shipping
  nl: scheepvaart, zeevaart, zeevervoer
  pl: transport morski, żegluga
  pt: transporte marítimo, navegação marítima, transportes marítimos
  ro: transport maritim, navigație maritimă
  sk: námorná doprava, lodná doprava
  sl: pomorski promet, pomorski prevoz, ladijski promet
  sv: sjöfart, sjötransport
  see: ship, seaport, ferry, shipping company, seafarer, automatic identification system
  broader: transport
  see el: εφοπλιστής
  see pt: armador, AIS
  see ro: AIS

inland waterway:
  bg: вътрешни водни пътища
  cs: vnitrozemská vodní cesta, vodní cesta
  da: indre vandveje, vandvej
  de: Wasserstraße
  el: εσωτερικές πλωτές οδοί, πλωτή οδός
  en: inland waterway, waterways
  es: vías navegables, río navegable, canal navegable
  et: siseveetee
  fi: sisävesiväylä, vesiväylä
  fr: voie navigable
  ga: uiscebhealach intíre
  hr: unutarnji plovni putovi
  hu: belvízi út, vízi út, hajózható csatorna
  it: vie navigabili, idrovia, canale navigabile
  lt: vidaus vandenų keliai, vandens kelias
  lv: iekšzemes ūdensceļi, ūdensceļš
  mt: passaġġi fuq l-ilma interni
  nl: vaarweg, waterweg
  pl: śródlądowa droga wodna
  pt: vias navegáveis interiores, rio navegável, canal navegável
  ro: căi navigabile interioare, canal navigabil
  sk: vnútrozemská vodná cesta, vodná cesta, vodných ciest
  sl: celinske plovne poti
  sv: inre vattenvägar, farled
  see: ship, inland shipping, canal lock, barge, maritime transport
  see da: kanal, sejlrende
  see fi: kanava
  see fr: VNF
  see ga: canáil
  see ro: Dunărea navigabilă
  see sv: kanal

inland shipping:
  bg: речен транспорт
  cs: vnitrozemská plavba, vnitrozemských plaveb
  da: indlandssejlads
  de: Binnenschifffahrt, Kanalschifffahrt
  el: εσωτερική ναυσιπλοΐα
  en: inland navigation
  es: navegación interior, navegación fluvial, transporte fluvial
  et: siseveetransport, siseveetranspordi, siseveetransporti
  fi: sisävesiliikenne, sisävesiliikenteen
  fr: navigation intérieure, transport fluvial, fluvial
  ga: loingseoireacht intíre
  hr: riječni promet
  hu: belvízi hajózás
  it: navigazione interna
  lt: vidaus vandenų laivyba
  lv: iekšzemes kuģošana
  mt: navigazzjoni interna
  nl: binnenvaart
  pl: żegluga śródlądowa
  pt: navegação fluvial
  ro: navigație fluvială
  sk: vnútrozemská plavba, vnútrozemských plavieb
  sl: plovba po celinskih vodah
  sv: inlandssjöfart
  see: inland waterway, canal lock, barge

ferry:
  bg: ферибот
  cs: trajekt, přívoz
  da: færge, færgerute, færgeoverfart, færgeafgang
  de: Fähre, Fährverbindung, Fähren
  el: πορθμείο, φέρι, ακτοπλοΐα, ακτοπλοϊκά, φέριμποτ, ferry
  en: ferry, car ferry, ferry crossing
  es: transbordador, ferri, ferry, ferris, transbordadores, barca de pasaje
  et: parvlaev, praam
  fi: lautta, lossi, autolautta, lautan
  fr: ferry, traversier, ?bac, ferries, car-ferry, traversée
  ga: bád farantóireachta, farantóireacht
  hr: trajekt
  hu: komp, rév, kompátkelés
  it: traghetto, traghetti
  lt: keltas
  lv: prāmis, prāmji
  mt: lanċa tal-passiġġieri, vapur tal-passiġġieri, ferry
  nl: veerboot, veerpont, ?pont, veerdienst, overzetboot, overzetboten, veerboten
  pl: prom, promy, przeprawa promowa
  pt: ferryboat, balsa, ferry, cacilheiro, travessia de barco
  ro: feribot, bac, ?bacuri, feriboturi, trecere bac
  sk: trajekt, kompa
  sl: trajekt
  sv: färja, färjeförbindelse, bilfärja, färjelinje
  see: ship, public transport, water bus, maritime transport, ferry terminal
  broader: ship
  see es: barco a Baleares
  see et: praamipilet, Tallink, laevapilet, praamipileti, laevapileti
  see fi: laivamatka
  see ga: bád go hÁrainn
  see hr: Jadrolinija, katamaran
  see it: aliscafo, traghetti per Sardegna
  see lv: Tallink
  see mt: Gozo Channel, vapur ta' Għawdex
  see pl: prom do Szwecji
  see pt: barco para a Madeira

airport:
  bg: летище, аерогара, летища, летищен, летищни
  cs: letiště, letištní
  da: lufthavn, flyveplads
  de: Flughafen, Flugplatz
  el: αεροδρόμιο, αερολιμένας, αεροδρόμια
  en: airport, airfield
  es: aeropuerto, aeródromo, aeroportuario
  et: lennujaam, lennuväli, lennuväljad
  fi: lentoasema, lentokenttä
  fr: aéroport, aérodrome, aéroportuaire
  ga: aerfort, aerfoirt
  hr: zračna luka, aerodrom, aerodromi
  hu: repülőtér, repterek
  it: aeroporto, aeroscalo, aeroportuale
  lt: oro uostas, aerodromas, aerouostas
  lv: lidosta, lidlauks
  mt: ajruport, airport
  nl: luchthaven, vliegveld, luchthavens
  pl: lotnisko, port lotniczy, ?lotniczy
  pt: aeroporto, aeródromo, aeroportuário
  ro: aeroport, aerodrom, aeroporturi, aeroportuar
  sk: letisko, letiskový
  sl: letališče, letališki
  sv: flygplats, flygplatser
  see: flight, aviation, airport terminal, runway, airfield, air freight
  see da: Kastrup
  see el: Ελευθέριος Βενιζέλος
  see es: AENA
  see fi: Helsinki-Vantaa
  see hu: Ferihegy
  see lt: Vilniaus oro uostas
  see nl: Schiphol, Zaventem
  see pt: ANA aeroportos
  see ro: aeroportul Otopeni
  see sv: Arlanda, Landvetter

flight:
  bg: полет, самолетен полет
  cs: let, letecké spojení
  da: flyvning, flyrejse, flyve, flyafgange
  de: Flug, Flugplan, Flugverbindung, ?fliegen, Flugzeiten, Flüge
  el: πτήση
  en: flight, flight schedule
  es: vuelo
  et: lend, lennuühendus, lennud, lennuühendused
  fi: lento, lentoyhteys, lennot, lentää, lentoyhteyden
  fr: vol aérien, horaires de vol, ?vol
  ga: eitilt, eitiltí, eitilte
  hr: let, avionski let
  hu: repülőjárat, járat, repülni, járatok, repülőút, repülőjáratok
  it: volo
  lt: skrydis, skrydžiai
  lv: lidojums, reiss
  mt: titjira, flights
  nl: ?vlucht, vliegreis, ?vliegen, vliegreizen
  pl: ?lot, rejs lotniczy
  pt: voo, voos
  ro: zbor, zboruri, cursă aeriană
  sk: let, letecké spojenie
  sl: let, letalski let
  sv: flygning, flygresa, flyg, flygavgångar
  see: airport, aviation, flight delay, air ticket, passenger rights, air traffic
  see bg: евтини полети
  see cs: levné letenky, levných letenek
  see en: cheap flights
  see et: odavlennud
  see hr: jeftini letovi
  see pl: tanie loty
  see sk: lacné letenky, lacných leteniek
  see sl: poceni leti

air ticket:
  bg: самолетен билет, самолетни билети
  cs: letenka, letenek
  da: flybillet, flybilletter
  de: Flugticket
  el: αεροπορικά εισιτήρια
  en: plane ticket, air ticket
  es: billete de avión
  et: lennupiletid, lennupilet
  fi: lentolippu
  fr: billet d'avion
  ga: ticéad eitleáin
  hr: avionska karta
  hu: repülőjegy
  it: biglietto aereo
  lt: lėktuvo bilietai, aviabilietai
  lv: aviobiļetes, aviobiļešu
  mt: biljett tal-ajruplan
  nl: vliegticket
  pl: bilet lotniczy
  pt: bilhete de avião, passagens aéreas
  ro: bilet de avion
  sk: letenka, leteniek
  sl: letalska karta
  sv: flygbiljett
  see: flight, flight delay

aviation:
  bg: въздушен транспорт, авиация, авиационен, авиационни
  cs: letectví, letecká doprava, letecký
  da: luftfart, flytrafik
  de: Luftfahrt, Luftverkehr
  el: αεροπορία, αερομεταφορές
  en: aviation, air transport
  es: aviación, transporte aéreo
  et: lennundus, õhutransport, õhutranspordi
  fi: ilmailu, lentoliikenne, lentoliikenteen
  fr: aviation, transport aérien, aérien
  ga: eitlíocht, aeriompar
  hr: zrakoplovstvo, zračni promet, zrakoplovni
  hu: légi közlekedés, repülés
  it: aviazione, trasporto aereo
  lt: aviacija, oro transportas
  lv: aviācija, gaisa transports
  mt: avjazzjoni, trasport bl-ajru
  nl: luchtvaart, luchtvervoer
  pl: lotnictwo, transport lotniczy
  pt: aviação, transporte aéreo
  ro: aviație, transport aerian
  sk: letectvo, letecká doprava, letecký
  sl: letalstvo, zračni promet, letalski
  sv: luftfart, flygtrafik, flygindustri
  see: airport, flight, aircraft, airline, airspace, air accident
  see bg: пилот
  see cs: pilot
  see da: SAS
  see fi: Finnair
  see fr: pilote
  see ga: Aer Lingus
  see hr: pilot
  see hu: Wizz Air
  see lv: airBaltic
  see mt: KM Malta Airlines
  see nl: KLM
  see pl: piloci
  see pt: TAP, piloto
  see ro: pilot
  see sk: pilot
  see sl: pilot
  see sv: SAS

aircraft:
  bg: самолет
  cs: letadlo, letadel
  da: fly, flyvemaskine
  de: Flugzeug, Luftfahrzeug
  el: αεροσκάφος, αεροπλάνο
  en: aircraft, plane, airplane, aeroplane
  es: avión, aeronave
  et: lennuk
  fi: lentokone
  fr: avion, aéronef
  ga: aerárthach, eitleán, eitleáin
  hr: zrakoplov, avion
  hu: repülőgép
  it: ?aereo, aeromobile, aeroplano
  lt: lėktuvas, orlaivis
  lv: lidmašīna
  mt: ajruplan
  nl: vliegtuig, luchtvaartuig
  pl: samolot, statek powietrzny
  pt: avião, aviões
  ro: avion, avioane
  sk: lietadlo, lietadiel
  sl: letalo
  sv: flygplan
  see: aviation, airline

airline:
  bg: авиокомпания
  cs: aerolinky
  da: flyselskab
  de: Fluggesellschaft, Airline
  el: αεροπορική εταιρεία
  en: airline, air carrier
  es: aerolínea, aerolíneas, compañía aérea
  et: lennufirma, lennukompanii, lennundusettevõte
  fi: lentoyhtiö
  fr: compagnie aérienne
  ga: aerlíne
  hr: aviokompanija
  hu: légitársaság
  it: compagnia aerea, linee aeree, vettore aereo
  lt: oro linijos, avialinijos
  lv: aviokompānija
  mt: linja tal-ajru
  nl: luchtvaartmaatschappij
  pl: linie lotnicze, przewoźnik lotniczy
  pt: companhia aérea
  ro: companie aeriană, companii aeriene
  sk: aerolinky
  sl: letalska družba
  sv: flygbolag
  see: aviation, aircraft

airspace:
  bg: въздушно пространство
  cs: vzdušný prostor
  da: luftrum
  de: Luftraum
  el: εναέριος χώρος
  en: airspace
  es: espacio aéreo
  et: õhuruum
  fi: ilmatila
  fr: espace aérien
  ga: aerspás
  hr: zračni prostor
  hu: légtér
  it: spazio aereo
  lt: oro erdvė
  lv: gaisa telpa
  mt: spazju tal-ajru
  nl: luchtruim
  pl: przestrzeń powietrzna
  pt: espaço aéreo
  ro: spațiu aerian
  sk: vzdušný priestor
  sl: zračni prostor
  sv: luftrum
  see: aviation, drone, air traffic control, no-fly zone, flight path

air traffic control:
  bg: управление на въздушното движение
  cs: řízení letového provozu
  da: flyvekontrol
  de: Flugsicherung
  el: έλεγχος εναέριας κυκλοφορίας
  en: air traffic control, air traffic management
  es: control del tráfico aéreo
  et: lennujuhtimine, lennujuhtimise
  fi: lennonjohto, lennonjohdon
  fr: contrôle aérien
  ga: rialú aerthráchta
  hr: kontrola zračnog prometa
  hu: légiforgalmi irányítás
  it: controllo del traffico aereo
  lt: skrydžių valdymas
  lv: gaisa satiksmes vadība
  mt: kontroll tat-traffiku tal-ajru
  nl: luchtverkeersleiding
  pl: kontrola ruchu lotniczego
  pt: controlo de tráfego aéreo
  ro: controlul traficului aerian
  sk: riadenie letovej prevádzky
  sl: kontrola zračnega prometa
  sv: flygledning
  see: airspace

drone:
  bg: дрон, безпилотен летателен апарат
  cs: dron, bezpilotní letadlo, bezpilotních letadel
  da: drone
  de: Drohne, unbemanntes Luftfahrzeug
  el: drone, μη επανδρωμένο αεροσκάφος, ντρόουν, drones, ΣμηΕΑ
  en: drone, UAV, unmanned aircraft, UAS
  es: dron, aeronave no tripulada, UAS
  et: droon, mehitamata õhusõiduk
  fi: drooni, miehittämätön ilma-alus, drone, ?lennokki, ?lennokin
  fr: drone, aéronef sans équipage, UAV
  ga: drón, aerárthach gan foireann, dróin
  hr: dron, bespilotna letjelica
  hu: drón, pilóta nélküli légi jármű, drónozás
  it: drone, aeromobile senza pilota, UAS
  lt: dronas, bepilotis orlaivis
  lv: drons, bezpilota gaisa kuģis
  mt: dron, inġenju tal-ajru bla ekwipaġġ, drone
  nl: drone, onbemand luchtvaartuig, drones
  pl: dron, bezzałogowy statek powietrzny, UAV
  pt: drone, aeronave não tripulada, VANT
  ro: dronă, aeronavă fără pilot
  sk: dron, bezpilotné lietadlo
  sl: dron, brezpilotni zrakoplov
  sv: drönare, obemannat luftfartyg, UAV
  see: airspace, aviation
  see da: dronebevis, dronepilot
  see de: Drohnenführerschein
  see en: drone pilot
  see es: piloto de drones
  see et: drooniluba, drooniloa
  see fr: pilote de drone
  see hu: drónengedély
  see it: patentino drone
  see nl: dronepiloot
  see pt: piloto de drones
  see ro: pilot de dronă
  see sv: drönarkort, drönarfoto
  broader: aircraft

taxi:
  bg: ?такси, таксиметров превоз, таксита, таксиметров
  cs: taxi, taxislužba, taxík, taxislužeb
  da: taxa, taxi, hyrevogn
  de: Taxi, Taxis, Taxiunternehmen
  el: ταξί
  en: taxi, cab
  es: taxi, taxis
  et: takso, taksofirma
  fi: taksi
  fr: taxi, taxis
  ga: tacsaí, tacsaithe
  hr: taksi, taxi
  hu: taxi, taxizni
  it: taxi, taxi vicino
  lt: taksi
  lv: taksometrs, taksi
  mt: taksi, taxi, cab
  nl: taxi, taxi's
  pl: taksówka, taxi, taksówek
  pt: táxi, táxis
  ro: taxi, taximetru, taxiuri, comandă taxi
  sk: taxi, taxislužba, taxík, taxislužieb
  sl: taksi, taksiji
  sv: taxi, taxibil, taxiresa
  see: taxi rank, taxi driver, private hire, Uber, car, public transport
  see cs: Bolt
  see de: Fahrdienst
  see es: Cabify
  see et: Bolt
  see fr: chauffeur VTC
  see hr: Bolt
  see lt: Bolt
  see mt: Bolt
  see pl: Bolt
  see sk: Bolt

Uber:
  bg: Uber
  cs: Uber
  da: Uber
  de: Uber
  el: Uber
  en: Uber
  es: Uber
  et: Uber
  fi: Uber
  fr: Uber
  ga: Uber
  hr: Uber
  hu: Uber
  it: Uber
  lt: Uber
  lv: Uber
  mt: Uber
  nl: Uber
  pl: Uber
  pt: Uber
  ro: Uber
  sk: Uber
  sl: Uber
  sv: Uber
  see: taxi, private hire, taxi driver, taxi rank

traffic light:
  bg: светофар
  cs: semafor, světelná signalizace, světelná křižovatka, světelných křižovatek
  da: lyskryds, trafiklys, signalanlæg, trafiklyset, lyssignal, rødt lys
  de: Ampel, Lichtsignalanlage, Verkehrsampel, Ampeln, Ampelschaltung, LSA, Ampelanlage
  el: φανάρι κυκλοφορίας, φωτεινός σηματοδότης, φανάρι, σηματοδότης
  en: traffic light, traffic signal, stoplight, red light
  es: semáforo, luz roja
  et: valgusfoor, foor
  fi: liikennevalo, punainen valo
  fr: feu de circulation, feu tricolore, feux tricolores, feu rouge, feux de signalisation
  ga: soilse tráchta, solas tráchta
  hr: semafor
  hu: jelzőlámpa, közlekedési lámpa, piros lámpa
  it: semaforo, semaforo rosso, impianti semaforici
  lt: šviesoforas
  lv: luksofors
  mt: dwal tat-traffiku, traffic lights
  nl: verkeerslicht, stoplicht, verkeersregelinstallatie, VRI, verkeerslichtpaal
  pl: sygnalizacja świetlna, światła drogowe, ?światła, sygnalizator, świateł drogowych
  pt: semáforo, sinal vermelho
  ro: semafor, semafoare, lumină roșie
  sk: semafor, svetelná signalizácia
  sl: semafor, semaforji, semaforizirano križišče
  sv: trafikljus, trafiksignal, rödljus
  see: traffic sign, traffic management, intersection
  see de: Fußgängerampel, Fußgängerampeln

traffic sign:
  bg: пътен знак, пътни знаци, знак на пътя
  cs: dopravní značka, dopravní značení, značky dopravní, dopravních značek
  da: færdselstavle, vejskilt, skilte
  de: Verkehrszeichen, Verkehrsschild, Beschilderung, ?Schilder
  el: πινακίδα σήμανσης, οδική σήμανση, σήματα οδικής κυκλοφορίας, σήματα τροχαίας
  en: traffic sign, road sign, signage
  es: señal de tráfico, señalización vial, señales viales, señalización vertical
  et: liiklusmärk, liiklusmärgid
  fi: liikennemerkki, kyltti, opastekyltti
  fr: panneau de signalisation, signalisation routière, panneau routier
  ga: comhartha bóthair, comharthaí bóthair
  hr: prometni znak, prometna signalizacija
  hu: közlekedési tábla, jelzőtábla, KRESZ-tábla
  it: segnale stradale, segnaletica stradale, cartelli stradali, segnaletica verticale
  lt: kelio ženklas
  lv: ceļa zīme, ceļazīme
  mt: sinjal tat-traffiku, sinjal tat-triq
  nl: verkeersbord
  pl: znak drogowy, oznakowanie dróg, ?znaki
  pt: sinal de trânsito, sinalização rodoviária, sinais de trânsito, placa de trânsito, ?sinalização
  ro: semn de circulație, indicator rutier
  sk: dopravná značka, dopravné značenie, dopravných značiek
  sl: prometni znak, prometna signalizacija
  sv: vägmärke, trafikskylt, skyltar, vägskylt
  see: traffic light, speed limit, road marking, street name sign, signboard
  see en: street sign
  see es: señal de stop
  see pt: sinal de stop

speed limit:
  bg: ограничение на скоростта, скорост на пътя
  cs: rychlostní limit, omezení rychlosti, rychlost na silnici
  da: hastighedsgrænse, fartgrænse
  de: Tempolimit, Höchstgeschwindigkeit, Geschwindigkeitsbegrenzung
  el: όριο ταχύτητας, όρια ταχύτητας
  en: speed limit, max speed
  es: límite de velocidad, velocidad máxima
  et: kiiruspiirang, kiirus piirang
  fi: nopeusrajoitus, nopeusrajoitukset
  fr: limitation de vitesse, vitesse maximale autorisée
  ga: luasteorainn, teorainn luais
  hr: ograničenje brzine, brzina na cesti
  hu: sebességkorlátozás, sebességhatár
  it: limite di velocità
  lt: greičio ribojimas, greitis mieste
  lv: ātruma ierobežojums, ātrums pilsētā
  mt: limitu tal-veloċità
  nl: snelheidslimiet, maximumsnelheid, snelheidsgrens, snelheidsregime
  pl: ograniczenie prędkości
  pt: limite de velocidade, velocidade máxima
  ro: limită de viteză, viteză maximă
  sk: rýchlostný limit, obmedzenie rýchlosti, rýchlosť na ceste
  sl: omejitev hitrosti, hitrost na cesti, omejitve
  sv: hastighetsgräns, hastighetsbegränsning
  see: road safety, traffic sign, 30 km/h zone, speed camera, driving speed, speeding, traffic calming
  see da: fartbøde
  see fi: ylinopeussakko
  see hu: gyorshajtási bírság

speed camera:
  bg: камера за скорост, радар
  cs: radar měření rychlosti, radar, měření rychlosti
  da: fartkontrol, fotovogn
  de: Blitzer, geblitzt, Radarfalle
  el: κάμερα ταχύτητας, ραντάρ ταχύτητας
  en: speed camera
  es: radar de velocidad, radares, radar de tráfico, radares fijos, cinemómetro
  et: kiiruskaamera
  fi: nopeuskamera, peltipoliisi, nopeusvalvonta
  fr: radar routier, radars, radar automatique
  ga: ceamara luais
  hr: nadzorna kamera brzine, radar, kamere za brzinu
  hu: traffipax, sebességmérés
  it: autovelox fissi, autovelox, velox, rilevatori di velocità, misuratori di velocità
  lt: greičio matuoklis, greičio kamera
  lv: fotoradars, radars
  mt: kamera tal-veloċità, speed camera, speed cameras
  nl: flitspaal, flitser, snelheidscontrole, flitspalen, snelheidscamera, flitslocatie
  pl: fotoradar, odcinkowy pomiar prędkości
  pt: radar de velocidade, radares
  ro: radar de viteză, ?radare
  sk: rýchlostný radar, radar, meranie rýchlosti
  sl: merilnik hitrosti, radar, radarji
  sv: fartkamera, hastighetskamera, fortkörningskamera
  see: speed limit, speed check, average speed check, 30 km/h zone, red light camera

toll:
  bg: пътна такса, тол такса, винетка, тол система, е-винетка
  cs: mýto, mýtné, dálniční známka, známka na dálnici, dálniční poplatek, dálničních známek
  da: vejafgift, bompenge, broafgift, roadpricing
  de: Maut, Straßenbenutzungsgebühr, Vignette, Mautgebühr, Autobahnvignette
  el: διόδια, διοδίων τιμές
  en: toll, road toll, road pricing, vignette, toll road, motorway toll
  es: peaje, viñeta de autopista, autopista de peaje
  et: teemaks, teekasutustasu, teemaksud
  fi: tietulli, tiemaksu
  fr: péage, vignette autoroutière, prix du péage
  ga: dola bóthair, dolaí
  hr: cestarina, vinjeta
  hu: útdíj, autópálya-matrica, e-matrica, autópályadíj, matrica
  it: pedaggio, pedaggio autostradale, ?vignetta
  lt: kelių mokestis, vinjetė, e. tolling, kelių mokesčio, vinječių
  lv: ceļa nodeva, vinjete, ceļu lietošanas nodeva, vinješu
  mt: pedaġġ, nol tat-toroq
  nl: tol, tolheffing, kilometerheffing, wegenvignet, tolweg, vignet, péage
  pl: opłata drogowa, myto, winieta, e-TOLL, płatna autostrada
  pt: portagem, vinheta rodoviária, portagens, pedágio
  ro: taxă de drum, rovinietă, taxă de pod, rovignetă, vinietă
  sk: mýto, diaľničná známka, známka na diaľnicu, diaľničných známok
  sl: cestnina, vinjeta, e-vinjeta
  sv: vägavgift, vägtull, broavgift
  see: motorway, truck, toll booth, congestion charge
  see cs: mýtná brána
  see da: brobizz, Storebælt pris
  see el: e-pass
  see ga: M50
  see hr: ENC
  see pt: Via Verde, SCUT
  see sk: mýtna brána

traffic management:
  bg: управление на трафика
  cs: řízení dopravy
  da: trafikstyring, trafikledelse
  de: Verkehrssteuerung, Verkehrsmanagement, Verkehrsleitsystem
  el: διαχείριση κυκλοφορίας
  en: traffic management, traffic control
  es: gestión del tráfico
  et: liikluskorraldus, liikluse juhtimine, liikluse juhtimise
  fi: liikenteenohjaus, liikenteenhallinta, liikenteenohjauksen
  fr: gestion du trafic, régulation du trafic
  ga: bainistíocht tráchta
  hr: upravljanje prometom
  hu: forgalomirányítás
  it: gestione del traffico, controllo del traffico
  lt: eismo valdymas
  lv: satiksmes vadība, satiksmes pārvaldība
  mt: ġestjoni tat-traffiku
  nl: verkeersmanagement, verkeersregeling
  pl: zarządzanie ruchem, sterowanie ruchem
  pt: gestão de tráfego
  ro: managementul traficului, gestionarea traficului
  sk: riadenie dopravy
  sl: upravljanje prometa, vodenje prometa
  sv: trafikledning, trafikstyrning
  see: traffic, traffic light, traffic count, intelligent transport systems, traffic sensor

intelligent transport systems:
  bg: интелигентни транспортни системи
  cs: dopravní telematika, inteligentní dopravní systémy
  da: intelligente transportsystemer
  de: intelligente Verkehrssysteme
  el: ευφυή συστήματα μεταφορών
  en: intelligent transport systems, ITS
  es: sistemas inteligentes de transporte
  et: intelligentsed transpordisüsteemid
  fi: älyliikenne, älyliikenteen
  fr: systèmes de transport intelligents
  ga: córais chliste iompair
  hr: inteligentni prometni sustavi
  hu: intelligens közlekedési rendszer
  it: sistemi di trasporto intelligenti
  lt: intelektinės transporto sistemos
  lv: intelektiskās transporta sistēmas
  mt: sistemi ta' trasport intelliġenti
  nl: intelligente vervoerssystemen
  pl: inteligentne systemy transportowe
  pt: sistemas inteligentes de transporte
  ro: sisteme de transport inteligente
  sk: inteligentné dopravné systémy
  sl: inteligentni prometni sistemi
  sv: intelligenta transportsystem
  see: traffic management
  broader: traffic management

travel time:
  bg: време за пътуване, време за пристигане
  cs: doba jízdy, cestovní doba, dojezdový čas
  da: rejsetid, køretid
  de: Reisezeit, Fahrzeit, Fahrtdauer
  el: χρόνος διαδρομής, χρόνος ταξιδιού
  en: travel time, journey time
  es: tiempo de viaje, tiempo de trayecto, duración del trayecto, cuánto se tarda
  et: reisiaeg, sõiduaeg, reisiaja, sõiduaja
  fi: matka-aika, ajoaika, matka-ajan, ajoajan
  fr: temps de parcours, temps de trajet, durée du trajet
  ga: am taistil
  hr: vrijeme putovanja, trajanje vožnje
  hu: utazási idő, menetidő
  it: tempo di percorrenza, tempo di viaggio, durata viaggio
  lt: kelionės laikas, kelionės trukmė
  lv: brauciena ilgums, ceļojuma laiks
  mt: ħin tal-vjaġġ
  nl: reistijd, reisduur, rijtijd
  pl: czas przejazdu, czas podróży, czas dojazdu
  pt: tempo de viagem, tempo de percurso, duração da viagem
  ro: timp de călătorie, durata călătoriei, cât durează drumul
  sk: čas jazdy, cestovný čas
  sl: čas potovanja, potovalni čas
  sv: restid, körtid
  see: route planning, traffic jam, isochrone

route planning:
  bg: планиране на маршрут, маршрут, как да стигна, планирай пътуване
  cs: plánování trasy, trasa, vyhledání spojení, jak se dostat, naplánovat cestu
  da: ruteplanlægning, rejseplanlægger, rute, rutevejledning, kørselsvejledning
  de: Routenplanung, Routenplaner, Routing, Fahrplanauskunft, Wegbeschreibung, ?Route, ?Routen
  el: σχεδιασμός διαδρομής, διαδρομή, δρομολόγηση, οδηγίες διαδρομής
  en: route planning, journey planner, directions, vehicle routing, route planner, ?route, how to get to
  es: planificación de rutas, planificador de viajes, cálculo de rutas, ?itinerario, ?trayecto, ?rutas, ?ruta
  et: marsruudi planeerimine, reisiplaneerija, teekond, teekonnad, marsruut, marsruudi
  fi: reittisuunnittelu, reittiopas, reitti, reitit, reittihaku, ajo-ohjeet, reittiohjeet
  fr: calcul d'itinéraire, itinéraire, planificateur de trajet, plan de route, trajet
  ga: pleanáil bealaigh, pleanálaí turais, bealach, treoracha taistil, bealaí
  hr: planiranje rute, planer putovanja, ruta, kako doći do, ?put do
  hu: útvonaltervezés, útvonaltervező, útvonal, utazástervező
  it: pianificazione del percorso, calcolo percorso, itinerario stradale, ?itinerario, ?percorso, indicazioni stradali
  lt: maršruto planavimas, maršrutas, kelionės planavimas, kaip nuvykti
  lv: maršruta plānošana, maršruts, kā nokļūt
  mt: ippjanar tar-rotta, rotta, rotot, direzzjonijiet
  nl: routeplanning, routeplanner, reisplanner, ?route, ?routes, routebeschrijving
  pl: planowanie trasy, wyznaczanie trasy, planer podróży, ?trasa, jak dojechać, ?dojazd, planer trasy
  pt: planeamento de rotas, planeador de viagens, itinerário, ?percurso, ?rota, ?trajeto
  ro: planificarea rutei, planificator de rută, ?traseu, ?rută, ?trasee, itinerar
  sk: plánovanie trasy, vyhľadanie spojenia, trasa, ako sa dostať, naplánovať cestu
  sl: načrtovanje poti, načrtovalnik poti, ?pot, kako priti do, navodila za pot
  sv: ruttplanering, reseplanerare, rutt, vägbeskrivning, planera resa
  see: travel time, navigation system
  see da: Rejseplanen
  see et: trajektoor
  see fr: Mappy
  see sl: prometne povezave

navigation system:
  bg: навигация, навигационна система, GPS за кола
  cs: navigace, navigační systém, GPS do auta
  da: navigationssystem, bilnavigation, GPS i bil, navigator
  de: Navigation, Navigationssystem, Navi
  el: πλοήγηση, σύστημα πλοήγησης, πλοηγός, GPS αυτοκινήτου
  en: navigation system, sat nav, car navigation, GPS for car
  es: sistema de navegación, navegador GPS, navegador de coche, GPS para coche
  et: navigatsioon, navigatsioonisüsteem, navi, GPS-seade, navigeerimine, navigeerimise
  fi: navigointi, navigaattori, GPS-navigaattori, navi, navigoinnin
  fr: système de navigation, guidage GPS, GPS voiture
  ga: córas loingseoireachta
  hr: navigacija, navigacijski sustav, GPS za auto
  hu: navigáció, navigációs rendszer, GPS az autóban, navi
  it: navigazione satellitare, navigatore satellitare, navigatore, navigatore GPS
  lt: navigacija, navigacijos sistema, navigatorius
  lv: navigācija, navigācijas sistēma, navigators
  mt: sistema ta' navigazzjoni, navigazzjoni
  nl: navigatie, navigatiesysteem, navi
  pl: nawigacja, system nawigacji, nawigacja GPS, nawigacja samochodowa
  pt: sistema de navegação, navegação GPS, GPS do carro, navegador GPS
  ro: sistem de navigație, navigație GPS, GPS auto
  sk: navigácia, navigačný systém, GPS do auta, navigácií
  sl: navigacija, navigacijski sistem, GPS za avto
  sv: navigationssystem, bilnavigering, navigator, GPS i bilen
  see: route planning, vehicle tracking
  see en: Waze
  see es: Waze
  see fr: Waze
  see it: Waze
  see nl: tomtom
  see pt: Waze
  see ro: Waze

fleet management:
  bg: управление на автопарк
  cs: správa vozového parku
  da: flådestyring, fleet management
  de: Flottenmanagement, Fuhrparkverwaltung
  el: διαχείριση στόλου, fleet management
  en: fleet management
  es: gestión de flotas, gestor de flotas
  et: autopargi haldus, fleet management
  fi: kalustonhallinta
  fr: gestion de flotte, gestionnaire de flotte
  ga: bainistíocht flít
  hr: upravljanje voznim parkom
  hu: flottakezelés
  it: gestione flotta
  lt: automobilių parko valdymas
  lv: autoparka pārvaldība, flotes pārvaldība
  mt: ġestjoni tal-flotta
  nl: wagenparkbeheer, vlootbeheer, fleetmanagement
  pl: zarządzanie flotą
  pt: gestão de frotas, gestor de frota
  ro: managementul flotei
  sk: správa vozového parku
  sl: upravljanje voznega parka
  sv: vagnparkshantering, fleet management
  see: vehicle, vehicle tracking, official car, vehicle fleet, logistics, vehicle stock
  see bg: служебни автомобили
  see cs: firemní auta
  see da: firmabiler
  see en: telematics, company cars
  see es: flota municipal
  see fi: yrityksen autot, työsuhdeautot
  see hr: službeni auti
  see hu: céges autó, cégautó
  see it: auto aziendali
  see nl: leaseauto's, bedrijfswagens
  see sk: firemné autá
  see sl: službeni avti
  see sv: tjänstebilar, företagsbilar

vehicle fleet:
  bg: автопарк
  cs: vozový park, flotila
  da: bilflåde, vognpark, bilpark
  de: Fuhrpark, Fahrzeugflotte
  el: στόλος οχημάτων, στόλος
  en: vehicle fleet, ?fleet
  es: flota de vehículos, ?flotas
  et: sõidukipark, autopark, sõidukipargi, autopargi
  fi: ajoneuvokalusto
  fr: parc automobile, flotte de véhicules, flotte automobile, flottes
  ga: flít feithiclí
  hr: vozni park, flota
  hu: gépjárműflotta, járműpark, flották
  it: parco veicoli, flotta aziendale, ?flotta
  lt: automobilių parkas
  lv: autoparks
  mt: flotta ta' vetturi
  nl: wagenpark
  pl: flota pojazdów, flota samochodowa, ?flota
  pt: frota automóvel, ?frota
  ro: parc auto, flotă auto, ?flotă, parcuri auto
  sk: vozový park, flotila
  sl: vozni park, flota
  sv: fordonsflotta, vagnpark
  see: fleet management, vehicle stock

vehicle tracking:
  bg: проследяване на превозни средства, GPS проследяване
  cs: sledování vozidel, GPS sledování, poloha vozidel
  da: køretøjssporing, GPS-sporing, spore bil, GPS-tracking
  de: Fahrzeugortung, GPS-Ortung, Fahrzeugposition, Auto orten, GPS-Tracking
  el: παρακολούθηση οχημάτων, εντοπισμός οχημάτων, GPS οχημάτων, εντοπισμός στόλου
  en: vehicle tracking, GPS tracking, vehicle position, car tracker, vehicle tracker
  es: seguimiento de vehículos, localización de vehículos, rastreo GPS, localizador de coches, GPS de vehículos
  et: sõidukite jälgimine, GPS jälgimine, sõidukite jälgimise
  fi: ajoneuvoseuranta, ajoneuvopaikannus, auton paikannus, GPS-seurantalaite, ajoneuvopaikannuksen
  fr: suivi des véhicules, géolocalisation de véhicules, position des véhicules, tracker GPS
  ga: rianú feithiclí
  hr: praćenje vozila, GPS praćenje, GPS za vozila
  hu: járműkövetés, GPS nyomkövetés, autókövetés, nyomkövető autóba
  it: tracciamento veicoli, localizzazione veicoli, GPS auto, localizzatore auto
  lt: transporto stebėjimas, GPS sekimas
  lv: transportlīdzekļu izsekošana, GPS izsekošana
  mt: traċċar tal-vetturi
  nl: voertuigvolgsysteem, voertuigpositie, auto volgen, gps-tracking
  pl: śledzenie pojazdów, lokalizacja pojazdów, monitoring GPS, GPS w samochodzie, lokalizator samochodu
  pt: localização de veículos, seguimento de veículos, localizador de carro, rastreamento de veículos
  ro: urmărirea vehiculelor, localizare GPS, localizare mașină, GPS pentru mașină, urmărire GPS
  sk: sledovanie vozidiel, poloha vozidiel, GPS sledovanie
  sl: sledenje vozil, GPS sledenje, GPS za vozila
  sv: fordonsspårning, fordonsposition, spåra bil, GPS-spårning
  see: fleet management, navigation system, shipment tracking, vehicle position
  see cs: kniha jízd
  see da: kørebog
  see fi: ajopäiväkirja
  see hu: útnyilvántartás
  see it: antifurto satellitare
  see nl: ritregistratie
  see sk: kniha jázd
  see sl: potni nalogi vozil
  see sv: körjournal

bridge:
  bg: пътен мост, мост
  cs: most, mostní objekt
  da: bro, vejbro, broer
  de: Brücke, Brückenbauwerk
  el: γέφυρα
  en: road bridge, ?bridge
  es: puente
  et: sild, sillad
  fi: silta
  fr: pont
  ga: droichead, droichid
  hr: most
  hu: híd, hidak
  it: ponte
  lt: tiltas
  lv: tilts
  mt: pont
  nl: brug, bruggen
  pl: most
  pt: ponte
  ro: pod, poduri
  sk: most
  sl: most, mostovi
  sv: bro, vägbro, broar
  see: road, tunnel, viaduct, footbridge, overpass, bridge opening

tunnel:
  bg: тунел
  cs: tunel
  da: vejtunnel, tunnel
  de: Tunnel, Straßentunnel
  el: σήραγγα, τούνελ
  en: road tunnel, ?tunnel
  es: túnel
  et: tunnel, tunnelid
  fi: tunneli
  fr: tunnel routier, ?tunnel
  ga: tollán, tolláin
  hr: tunel
  hu: alagút, alagutak
  it: galleria stradale, traforo, ?tunnel
  lt: tunelis
  lv: tunelis
  mt: mina, tunnel
  nl: tunnel, verkeerstunnel
  pl: tunel
  pt: túnel, túneis
  ro: tunel, tuneluri, tunele
  sk: tunel
  sl: predor, tunel
  sv: tunnel, vägtunnel
  see: road, bridge, underpass, engineering structure

pedestrian:
  bg: пешеходец, пешеходци, пешеходен, пешеходни
  cs: chodec, chodci
  da: fodgænger, gående
  de: Fußgänger, Fußverkehr, zu Fuß
  el: πεζός
  en: pedestrian
  es: peatón, peatonal
  et: jalakäija
  fi: jalankulkija, kävely, kävellä
  fr: piéton, marche à pied
  ga: coisí, coisithe
  hr: pješak, pješaci
  hu: gyalogos, gyaloglás
  it: pedone, pedonale
  lt: pėstysis
  lv: gājējs
  mt: pedestri, pedestrijani
  nl: voetganger, te voet
  pl: pieszy, piesi
  pt: peão, peões, pedonal, pedestre
  ro: pieton, pietonal
  sk: chodec, chodci
  sl: pešec, pešci
  sv: fotgängare, gående, gångtrafikant
  see: road, pedestrian zone, pavement, pedestrian crossing, road safety, footpath

pavement:
  bg: тротоар
  cs: chodník
  da: fortov
  de: Gehweg, Bürgersteig, Gehsteig, Trottoir
  el: πεζοδρόμιο, πεζοδρόμια
  en: pavement, sidewalk
  es: acera, aceras
  et: kõnnitee
  fi: jalkakäytävä
  fr: trottoir
  ga: cosán coisithe, cosáin
  hr: nogostup, pločnik, pločnici
  hu: járda
  it: marciapiede
  lt: šaligatvis
  lv: ietve, trotuārs
  mt: bankina
  nl: trottoir, stoep, voetpad, voetpaden
  pl: chodnik, chodniki
  pt: passeio pedonal, ?passeios
  ro: trotuar, trotuare
  sk: chodník
  sl: pločnik
  sv: trottoar, gångbana
  see: pedestrian, pedestrian crossing, footpath, pedestrian zone, kerb
  see de: Gehwegbreite

pedestrian crossing:
  bg: пешеходна пътека, зебра
  cs: přechod pro chodce, přechod
  da: fodgængerfelt
  de: Zebrastreifen, Fußgängerüberweg
  el: διάβαση πεζών
  en: pedestrian crossing, zebra crossing, crosswalk
  es: paso de peatones, paso de cebra, pasos de peatones
  et: ülekäigurada, ülekäigurajad
  fi: suojatie, suojateiden
  fr: passage piéton
  ga: trasrian
  hr: pješački prijelaz, ?zebra
  hu: gyalogátkelőhely, ?zebra
  it: attraversamento pedonale, strisce pedonali, passaggi pedonali
  lt: pėsčiųjų perėja, perėja
  lv: gājēju pāreja
  mt: zebra crossing
  nl: zebrapad, oversteekplaats, voetgangersoversteek, zebrapaden
  pl: przejście dla pieszych, ?pasy
  pt: passadeira
  ro: trecere de pietoni, zebră
  sk: priechod pre chodcov, priechod
  sl: prehod za pešce, ?zebra
  sv: övergångsställe
  see: pedestrian, pavement, footpath, pedestrian zone, traffic island

motorcycle:
  bg: мотоциклет, мотор
  cs: motocykl, motorka, motorek
  da: motorcykel, motorcykler, MC
  de: Motorrad, Kraftrad, Motorräder, Krafträder
  el: μοτοσυκλέτα, μοτοσικλέτα
  en: motorcycle, motorbike
  es: motocicleta, moto
  et: mootorratas, mootorrattad, tsikkel
  fi: moottoripyörä, prätkä
  fr: moto, motocyclette, motos
  ga: gluaisrothar, gluaisrothair
  hr: motocikl, ?motor
  hu: motorkerékpár
  it: motocicletta, moto, motocicli, motoveicoli
  lt: motociklas
  lv: motocikls, moto
  mt: mutur, motorcycle
  nl: motorfiets, motorfietsen
  pl: motocykl, ?motor
  pt: motociclo, mota
  ro: motocicletă, moto
  sk: motocykel, motorka, motoriek
  sl: motorno kolo, motocikel, ?motor
  sv: motorcykel, motorcyklar, MC
  see: vehicle, electric scooter, moped, motor scooter, two-wheeler
  broader: vehicle
  see bg: моторист
  see cs: motorkář
  see en: scooter, biker
  see es: motero
  see fr: motard
  see hr: motorist
  see hu: motoros
  see it: motociclista, moto usate
  see nl: motorrijder
  see pl: motocyklista, motocykliści
  see ro: motociclist
  see sk: motorkár
  see sl: motoristi

moped:
  bg: мотопед
  cs: moped
  da: knallert
  de: Moped, Mofa, Kleinkraftrad
  el: μοτοποδήλατο, ?μηχανάκι
  en: moped
  es: ciclomotor
  et: mopeed, mopo
  fi: mopo
  fr: cyclomoteur, mobylette
  ga: móipéid
  hr: moped
  hu: moped, mopedek
  it: ciclomotore, motorino
  lt: mopedas
  lv: mopēds
  mt: muturetta
  nl: bromfiets, brommer, snorfiets
  pl: motorower
  pt: ciclomotor
  ro: moped, motoretă
  sk: moped
  sl: moped
  sv: moped
  see: motorcycle, motor scooter
  broader: motorcycle

electric scooter:
  bg: електрическа тротинетка, тротинетка
  cs: elektrokoloběžka, koloběžka, elektrické koloběžky, koloběžek, elektrických koloběžek
  da: elløbehjul, løbehjul, elscooter, el-løbehjul
  de: E-Scooter, E-Roller, Elektroroller, Elektro-Scooter
  el: ηλεκτρικό πατίνι, πατίνι, scooter
  en: electric scooter, e-scooter
  es: patinete eléctrico, patinete, VMP
  et: elektritõukeratas, tõukeratas, elektritõuksid, tõuks, tõuksid, elektritõukeratta, tõukeratta
  fi: sähköpotkulauta, potkulauta, sähköpotkulaudat, skuutti
  fr: trottinette électrique, trottinette
  ga: scútar leictreach, scútair leictreacha, scútar
  hr: električni romobil, romobil
  hu: elektromos roller, roller, e-roller
  it: monopattino elettrico, monopattino
  lt: elektrinis paspirtukas, paspirtukas
  lv: elektroskrejritenis, skrejritenis, skūteris
  mt: skuter elettriku, skuters, scooter
  nl: elektrische step, e-step, elektrische scooter, ?step
  pl: hulajnoga elektryczna, hulajnoga
  pt: trotinete elétrica, trotinete, patinete
  ro: trotinetă electrică, trotinetă
  sk: elektrická kolobežka, kolobežka, elektrických kolobežiek, kolobežiek
  sl: električni skiro, skiro, skiroji, električni skiroji
  sv: elsparkcykel, sparkcykel, elsparkcyklar, elscooter, elskoter, sparkcyklar
  see: bike sharing, motorcycle, micromobility, scooter sharing, shared mobility, moped sharing
  broader: micromobility
  see de: Tretroller
  see en: kick scooter
  see fr: gyroroue

micromobility:
  bg: микромобилност
  cs: mikromobilita
  da: mikromobilitet
  de: Mikromobilität
  el: μικροκινητικότητα
  en: micromobility
  es: micromovilidad
  et: mikromobiilsus
  fi: mikroliikkuminen
  fr: micromobilité
  ga: micrea-shoghluaisteacht
  hr: mikromobilnost
  hu: mikromobilitás
  it: micromobilità
  lt: mikrojudumas
  lv: mikromobilitāte
  mt: mikromobbiltà
  nl: micromobiliteit
  pl: mikromobilność
  pt: micromobilidade
  ro: micromobilitate
  sk: mikromobilita
  sl: mikromobilnost
  sv: mikromobilitet
  see: electric scooter, scooter sharing

autonomous driving:
  bg: автономно шофиране, автономни превозни средства, кола без шофьор
  cs: autonomní řízení, autonomní vozidlo, samořídící auto, auto bez řidiče, autonomních vozidel
  da: selvkørende bil, autonom kørsel, selvkørende, førerløs
  de: autonomes Fahren, automatisiertes Fahren, selbstfahrendes Auto, autonome Fahrzeuge, selbstfahrend
  el: αυτόνομη οδήγηση, αυτόνομο όχημα, αυτοκίνητο χωρίς οδηγό
  en: autonomous driving, self-driving car, autonomous vehicle, automated driving, driverless car, self-driving, autonomous car
  es: conducción autónoma, vehículo autónomo, coche autónomo, coche sin conductor
  et: isejuhtiv auto, autonoomne sõiduk, isesõitev
  fi: autonominen ajaminen, itseajava auto, automaattiajaminen, itsestään ajava, robottiauto, automaattiajamisen
  fr: conduite autonome, véhicule autonome, voiture autonome, voiture sans conducteur
  ga: tiomáint uathrialach, feithicil uathrialach
  hr: autonomna vožnja, autonomno vozilo, samovozeći automobil, auto bez vozača
  hu: önvezető autó, autonóm vezetés, önvezető jármű, önvezetés
  it: guida autonoma, veicolo autonomo, auto a guida autonoma, auto autonoma, auto senza conducente
  lt: autonominis vairavimas, savavaldis automobilis, savaeigis automobilis
  lv: autonomā braukšana, pašbraucošs automobilis, pašbraucošas automašīnas, bezpilota auto
  mt: sewqan awtonomu, vettura awtonoma
  nl: autonoom rijden, zelfrijdende auto, autonoom voertuig
  pl: jazda autonomiczna, pojazd autonomiczny, samochód autonomiczny, samochód bez kierowcy
  pt: condução autónoma, veículo autónomo, carro autónomo, carro sem condutor
  ro: conducere autonomă, vehicul autonom, mașină autonomă, mașină fără șofer, vehicule autonome
  sk: autonómne riadenie, autonómne vozidlo, samojazdiace auto, auto bez vodiča, autonómnych vozidiel
  sl: avtonomna vožnja, avtonomno vozilo, samovozeče vozilo, avto brez voznika
  sv: självkörande bil, autonom körning, självkörande fordon, självkörande, förarlös bil
  see: connected vehicle, car
  see fr: navette autonome
  see lt: autopilotas

connected vehicle:
  bg: свързан автомобил
  cs: připojené vozidlo, připojených vozidel
  da: forbundet køretøj
  de: vernetztes Fahrzeug, Car2X
  el: συνδεδεμένο όχημα
  en: connected vehicle, connected car, V2X
  es: vehículo conectado, coche conectado
  et: ühendatud sõiduk
  fi: verkottunut ajoneuvo
  fr: véhicule connecté, voiture connectée
  ga: feithicil nasctha
  hr: povezano vozilo
  hu: összekapcsolt jármű
  it: veicolo connesso, auto connessa
  lt: susietoji transporto priemonė
  lv: savienots transportlīdzeklis
  mt: vettura konnessa
  nl: verbonden voertuig, connected car
  pl: pojazd połączony
  pt: veículo conectado, carro conectado
  ro: vehicul conectat
  sk: prepojené vozidlo, prepojených vozidiel
  sl: povezano vozilo
  sv: uppkopplat fordon, uppkopplad bil
  see: autonomous driving, vehicle, vehicle data
  broader: vehicle

vehicle data:
  bg: данни от превозни средства
  cs: data z vozidel
  da: køretøjsdata
  de: Fahrzeugdaten
  el: δεδομένα οχήματος
  en: vehicle data
  es: datos del vehículo
  et: sõidukiandmed
  fi: ajoneuvodata, ajoneuvotiedot
  fr: données du véhicule
  ga: sonraí feithicle
  hr: podaci o vozilu
  hu: járműadatok
  it: dati del veicolo
  lt: transporto priemonių duomenys
  lv: transportlīdzekļu dati
  mt: data tal-vettura
  nl: voertuigdata
  pl: dane pojazdu
  pt: dados do veículo
  ro: date despre vehicule
  sk: údaje o vozidle
  sl: podatki o vozilu
  sv: fordonsdata
  see: connected vehicle

mobility as a service:
  bg: мобилност като услуга
  cs: mobilita jako služba
  da: mobilitet som en tjeneste
  de: Mobilitätsplattform, Mobilitätsdienst, MaaS
  el: κινητικότητα ως υπηρεσία
  en: mobility as a service, MaaS
  es: movilidad como servicio, MaaS
  et: liikuvus teenusena
  fi: liikkuminen palveluna, MaaS
  fr: mobilité servicielle, MaaS
  ga: soghluaisteacht mar sheirbhís
  hr: mobilnost kao usluga
  hu: mobilitás mint szolgáltatás
  it: mobilità come servizio, MaaS
  lt: judumas kaip paslauga
  lv: mobilitāte kā pakalpojums
  mt: mobbiltà bħala servizz
  nl: mobiliteit als dienst, MaaS
  pl: mobilność jako usługa
  pt: mobilidade como serviço
  ro: mobilitate ca serviciu
  sk: mobilita ako služba
  sl: mobilnost kot storitev
  sv: mobilitet som tjänst, kombinerad mobilitet
  see: mobility, public transport, multimodal travel, mobility hub, car sharing

multimodal travel:
  bg: мултимодално пътуване
  cs: multimodální doprava
  da: multimodal rejse
  de: multimodale Mobilität
  el: πολυτροπικές μεταφορές
  en: multimodal travel
  es: transporte multimodal
  et: multimodaalne reis
  fi: matkaketju
  fr: mobilité multimodale
  ga: iompar ilmhódach
  hr: multimodalni prijevoz
  hu: multimodális közlekedés
  it: trasporto multimodale
  lt: daugiarūšis transportas
  lv: multimodāls transports
  mt: trasport multimodali
  nl: multimodaal vervoer
  pl: transport multimodalny
  pt: transporte multimodal
  ro: transport multimodal
  sk: multimodálna doprava
  sl: multimodalni prevoz
  sv: multimodala resor
  see: mobility as a service

commuting:
  bg: пътуване до работа, ежедневно пътуване, път до работа
  cs: dojížďka, dojíždění do práce, dojíždění, cesta do práce
  da: pendling, pendler, rejse til arbejde
  de: Pendler, Arbeitsweg, Pendelverkehr, Pendlerströme, pendeln, Weg zur Arbeit, Einpendler, Auspendler
  el: μετακίνηση προς την εργασία, καθημερινή μετακίνηση
  en: commuting, commuter, travel to work
  es: desplazamiento al trabajo, movilidad cotidiana, movilidad laboral diaria, ir al trabajo, desplazamientos laborales
  et: pendelränne, tööle sõitmine
  fi: työmatka, pendelöinti, työmatkaliikenne, pendelöijä, työmatkalainen, pendelöinnin, työmatkaliikenteen
  fr: trajet domicile-travail, navetteur, mobilité pendulaire
  ga: comaitéireacht, comaitéir, comaitéirí
  hr: putovanje na posao, dnevne migracije, put na posao
  hu: ingázás, ingázó, ingázni, munkába járás
  it: pendolarismo, pendolare, spostamento casa-lavoro, casa lavoro
  lt: švytuoklinė migracija, važinėjimas į darbą
  lv: svārstmigrācija, došanās uz darbu
  mt: vjaġġar lejn ix-xogħol
  nl: woon-werkverkeer, forens, pendelaar, forenzen, pendelen, woon-werk
  pl: dojazdy do pracy
  pt: movimentos pendulares, deslocação casa-trabalho, deslocações casa-trabalho, ir para o trabalho
  ro: navetism, navetă, drum spre serviciu
  sk: dochádzka za prácou, dochádzanie do práce, dochádzanie, cesta do práce
  sl: dnevna migracija, vožnja na delo, vožnja v službo, pot v službo
  sv: pendling, arbetspendling, pendlare, arbetsresor, resa till jobbet
  see: travel behaviour, public transport
  see es: plan de movilidad laboral
  see fr: forfait mobilités durables
  see it: mobility manager

travel behaviour:
  bg: транспортно поведение
  cs: dopravní chování
  da: rejsevaner
  de: Mobilitätsverhalten
  el: συμπεριφορά μετακίνησης
  en: travel behaviour
  es: hábitos de movilidad
  et: liikumisharjumused
  fi: liikkumistottumukset, liikkumiskäyttäytyminen
  fr: comportement de déplacement, déplacements
  ga: iompar taistil
  hr: prometne navike
  hu: utazási szokások
  it: abitudini di spostamento
  lt: keliavimo įpročiai
  lv: pārvietošanās paradumi
  mt: drawwiet tal-ivvjaġġar
  nl: reisgedrag, verplaatsingsgedrag
  pl: zachowania komunikacyjne
  pt: hábitos de mobilidade
  ro: comportament de călătorie
  sk: dopravné správanie
  sl: potovalne navade
  sv: resvanor
  see: commuting, mobility, modal split, travel survey, traffic count, origin-destination
  see de: Bewegungsdaten
  see fr: EMC2

modal split:
  bg: модално разпределение
  cs: dělba přepravní práce
  da: transportmiddelfordeling
  de: Modal Split, Verkehrsmittelwahl
  el: κατανομή στα μέσα μεταφοράς
  en: modal split, modal share
  es: reparto modal
  et: liikumisviiside jaotus
  fi: kulkutapajakauma
  fr: part modale
  ga: scoilt mhódúil
  hr: modalna raspodjela
  hu: közlekedési munkamegosztás
  it: ripartizione modale
  lt: modalinis pasiskirstymas
  lv: modālais sadalījums
  mt: qsim modali
  nl: modal split, modale verdeling
  pl: podział modalny
  pt: repartição modal
  ro: repartiție modală
  sk: deľba prepravnej práce
  sl: modalna razdelitev
  sv: färdmedelsfördelning
  see: travel behaviour, travel survey

transport planning:
  bg: транспортно планиране
  cs: dopravní plánování
  da: trafikplanlægning
  de: Verkehrsplanung
  el: σχεδιασμός μεταφορών
  en: transport planning
  es: planificación del transporte
  et: transpordi planeerimine
  fi: liikennesuunnittelu
  fr: planification des transports
  ga: pleanáil iompair
  hr: prometno planiranje
  hu: közlekedéstervezés
  it: pianificazione dei trasporti
  lt: transporto planavimas
  lv: transporta plānošana
  mt: ippjanar tat-trasport
  nl: verkeersplanning
  pl: planowanie transportu
  pt: planeamento de transportes
  ro: planificarea transporturilor
  sk: dopravné plánovanie
  sl: prometno načrtovanje
  sv: trafikplanering
  see: transport, traffic, travel behaviour, mobility plan
  see fr: PDE

mobility plan:
  bg: план за мобилност
  cs: plán udržitelné mobility
  da: mobilitetsplan
  de: Mobilitätskonzept
  el: σχέδιο βιώσιμης κινητικότητας, ΣΒΑΚ
  en: SUMP, sustainable mobility plan, mobility plan
  es: plan de movilidad sostenible, planes de movilidad
  et: liikuvuskava
  fi: kestävän liikkumisen suunnitelma
  fr: plan de mobilité, plan de déplacements urbains, PDU, plan de déplacement
  ga: plean soghluaisteachta
  hr: plan održive mobilnosti
  hu: fenntartható mobilitási terv
  it: piano urbano della mobilità, PUMS
  lt: darnaus judumo planas
  lv: mobilitātes plāns
  mt: pjan ta' mobbiltà
  nl: mobiliteitsplan
  pl: plan zrównoważonej mobilności
  pt: plano de mobilidade
  ro: plan de mobilitate urbană, PMUD
  sk: plán udržateľnej mobility
  sl: celostna prometna strategija
  sv: trafikplan
  see: transport planning
  broader: transport planning

low-emission zone:
  bg: нискоемисионна зона, зона с ниски емисии
  cs: nízkoemisní zóna
  da: miljøzone, lavemissionszone
  de: Umweltzone, Umweltzonen
  el: ζώνη χαμηλών εκπομπών
  en: low-emission zone, LEZ, clean air zone, emission zone
  es: zona de bajas emisiones, ZBE
  et: madala heitega tsoon, vähese heite tsoon
  fi: vähäpäästöinen alue, ympäristövyöhyke
  fr: zone à faibles émissions, ZFE
  ga: crios astaíochtaí ísle
  hr: zona niskih emisija
  hu: alacsony kibocsátású övezet
  it: zona a basse emissioni
  lt: mažos taršos zona
  lv: zemo emisiju zona
  mt: żona b'emissjonijiet baxxi
  nl: milieuzone, lage-emissiezone, zero-emissiezone, lage emissie zone, LEZ
  pl: strefa czystego transportu, strefa niskiej emisji, strefa niskoemisyjna
  pt: zona de emissões reduzidas, ZER
  ro: zonă cu emisii reduse
  sk: nízkoemisná zóna
  sl: nizkoemisijsko območje, okoljska cona
  sv: miljözon, lågutsläppszon
  see: traffic, car, restricted traffic zone, congestion charge, emissions sticker, vehicle emissions
  see de: Dieselfahrverbot
  see el: δακτύλιος κυκλοφορίας
  see es: Madrid Central
  see it: blocco del traffico
  see pt: zona sem carros
  see ro: vinieta Oxigen

rail freight:
  bg: железопътен товарен превоз, товарен влак
  cs: železniční nákladní doprava, nákladní vlak
  da: jernbanegods, godstog
  de: Schienengüterverkehr, Güterzug
  el: σιδηροδρομικές εμπορευματικές μεταφορές, εμπορική αμαξοστοιχία
  en: rail freight, freight train
  es: transporte ferroviario de mercancías, tren de mercancías
  et: raudteekaubavedu, kaubarong, raudteekaubaveo
  fi: rautateiden tavaraliikenne, tavarajuna
  fr: fret ferroviaire, train de marchandises
  ga: lasta iarnróid, traein lastais
  hr: željeznički prijevoz tereta, teretni vlak
  hu: vasúti áruszállítás, tehervonat, tehervonatok
  it: trasporto ferroviario merci, treno merci
  lt: krovinių vežimas geležinkeliu, krovininis traukinys
  lv: dzelzceļa kravu pārvadājumi, kravas vilciens
  mt: trasport ferrovjarju tal-merkanzija
  nl: spoorgoederenvervoer, goederentrein
  pl: kolejowy transport towarowy, pociąg towarowy
  pt: transporte ferroviário de mercadorias, comboio de mercadorias
  ro: transport feroviar de marfă, tren de marfă
  sk: železničná nákladná doprava, nákladný vlak
  sl: železniški tovorni promet, tovorni vlak
  sv: järnvägsgods, godståg
  see: freight transport, railway, intermodal transport, freight terminal
  broader: freight transport

intermodal transport:
  bg: интермодален транспорт
  cs: kombinovaná doprava
  da: kombineret transport
  de: kombinierter Verkehr
  el: συνδυασμένες μεταφορές
  en: intermodal transport
  es: transporte intermodal
  et: ühendvedu, ühendveo
  fi: yhdistetyt kuljetukset
  fr: transport combiné
  ga: iompar idirmhódach
  hr: intermodalni prijevoz
  hu: kombinált fuvarozás
  it: trasporto intermodale
  lt: intermodalinis transportas
  lv: intermodālie pārvadājumi
  mt: trasport intermodali
  nl: intermodaal vervoer
  pl: transport intermodalny
  pt: transporte intermodal
  ro: transport intermodal
  sk: kombinovaná doprava
  sl: kombinirani prevoz
  sv: kombinerad transport
  see: rail freight, freight transport
  broader: freight transport

rolling stock:
  bg: подвижен състав
  cs: kolejová vozidla, kolejových vozidel
  da: rullende materiel
  de: Schienenfahrzeug
  el: τροχαίο υλικό
  en: rolling stock
  es: material rodante
  et: veerem
  fi: liikkuva kalusto
  fr: matériel roulant
  ga: rothstoc
  hr: željeznička vozila
  hu: vasúti jármű
  it: materiale rotabile
  lt: riedmenys
  lv: ritošais sastāvs
  mt: vetturi ferrovjarji
  nl: rollend materieel
  pl: tabor kolejowy
  pt: material circulante
  ro: material rulant
  sk: koľajové vozidlá
  sl: železniška vozila
  sv: rullande materiel
  see: train, railway, locomotive, railway wagon
  see de: Triebwagen
  see en: carriages
  see it: carrozze
  see ro: rame de metrou

level crossing:
  bg: железопътен прелез, прелез
  cs: železniční přejezd, přejezd
  da: jernbaneoverskæring
  de: Bahnübergang
  el: ισόπεδη διάβαση, σιδηροδρομική διάβαση
  en: level crossing, railway crossing
  es: paso a nivel
  et: raudteeülesõit, raudteeülesõidukoht, raudteeülesõidu, raudteeülesõidukohti
  fi: tasoristeys, tasoristeyden
  fr: passage à niveau
  ga: crosaire comhréidh
  hr: željezničko-cestovni prijelaz, pružni prijelaz
  hu: vasúti átjáró
  it: passaggio a livello
  lt: geležinkelio pervaža, pervaža
  lv: dzelzceļa pārbrauktuve
  mt: qsim ferrovjarju
  nl: spoorwegovergang, overweg
  pl: przejazd kolejowy
  pt: passagem de nível, passagens de nível
  ro: trecere la nivel cu calea ferată, trecere la nivel
  sk: železničné priecestie, priecestie
  sl: železniški prehod, nivojski prehod
  sv: plankorsning, järnvägskorsning
  see: railway, road safety

intersection:
  bg: кръстовище, кръстовища
  cs: křižovatka, křižovatek
  da: vejkryds, kryds, vejkrydset
  de: Kreuzung, Straßenkreuzung, ?Knotenpunkt
  el: διασταύρωση, κόμβος
  en: road junction, intersection, crossroads, ?junction
  es: cruce de carreteras, intersección vial, ?cruces, intersección, cruces de calles
  et: ristmik
  fi: risteys, risteykset, risteyden
  fr: carrefour, croisement
  ga: acomhal bóithre
  hr: raskrižje, križanje
  hu: útkereszteződés, kereszteződés
  it: incrocio, intersezione stradale
  lt: sankryža
  lv: krustojums
  mt: salib it-toroq
  nl: kruispunt, kruising
  pl: skrzyżowanie
  pt: cruzamento, interseção rodoviária, entroncamento
  ro: intersecție, răscruce
  sk: križovatka, križovatiek
  sl: križišče
  sv: korsning, vägkorsning
  see: road, traffic light, roundabout

roundabout:
  bg: кръгово кръстовище, кръгово движение
  cs: kruhový objezd, kruháč
  da: rundkørsel, rundkørsler
  de: Kreisverkehr, Kreisel
  el: κυκλικός κόμβος
  en: roundabout
  es: rotonda, glorieta
  et: ringristmik
  fi: liikenneympyrä, kiertoliittymä
  fr: rond-point, giratoire
  ga: timpeallán
  hr: kružni tok, rotor
  hu: körforgalom, körforgalmak
  it: rotatoria, rotonda stradale, rotonda, rotatorie
  lt: žiedinė sankryža, žiedas kelyje
  lv: rotācijas aplis, aplis
  mt: roundabout, roundabouts
  nl: rotonde, rotondes
  pl: rondo, ?ronda
  pt: rotunda, rotatória
  ro: sens giratoriu, giratoriu, sensuri giratorii
  sk: kruhový objazd, kruháč
  sl: krožišče, rondo
  sv: cirkulationsplats, rondell
  see: intersection
  broader: intersection

road condition:
  bg: състояние на пътя, пътни условия
  cs: stav vozovky, sjízdnost silnic
  da: vejtilstand
  de: Straßenzustand, Straßenschäden
  el: κατάσταση οδοστρώματος
  en: road condition, pavement condition, damaged road, road damage
  es: estado de la carretera, estado del firme, firme de carretera
  et: tee seisukord, teeolud
  fi: tien kunto, ajokeli, tiekunto
  fr: état des routes
  ga: riocht an bhóthair
  hr: stanje na cestama, stanje kolnika
  hu: útállapot, burkolatállapot, úthiba, útállapotok
  it: stato delle strade
  lt: kelio būklė
  lv: ceļa stāvoklis
  mt: kundizzjoni tat-triq
  nl: staat van de weg, wegdekschade
  pl: stan nawierzchni, stan drogi
  pt: estado das estradas
  ro: starea drumurilor
  sk: stav vozovky, zjazdnosť ciest
  sl: stanje cest, stanje vozišča
  sv: väglag, vägens skick
  see: road, road surface, pothole, carriageway, road maintenance, asphalt, road damage
  see fr: routes verglacées

pothole:
  bg: дупки по пътя, дупка, дупка на пътя
  cs: výtluk, díra v silnici
  da: hul i vejen, slaghul
  de: Schlagloch, Schlaglöcher
  el: λακκούβα
  en: pothole
  es: bache, baches
  et: teeauk, löökauk
  fi: kuoppa tiessä, kuopat tiessä, reikä tiessä
  fr: nid-de-poule, trou dans chaussée
  ga: poll bóthair, poll sa bhóthar
  hr: udarna rupa, rupa na cesti
  hu: kátyú, kátyúk
  it: buca stradale, ?buche, buche stradali, ?buca
  lt: duobė kelyje, duobės
  lv: bedre ceļā, bedres
  mt: ħofra fit-triq, ħofor, ħofor fit-triq
  nl: gat in de weg, ?kuil, gaten in weg, putten in de weg, gaten in de weg
  pl: dziura w jezdni, dziury w drodze, ?dziura, dziury w jezdni, ubytki nawierzchni
  pt: buraco na estrada, ?buracos, buraco na rua
  ro: groapă în asfalt, gropi, gropi în asfalt, groapă, groapă în stradă
  sk: výtlk, diera na ceste
  sl: udarna jama, luknja na cesti
  sv: potthål, potthål i gatan, gropar i vägen
  see: road condition, sinkhole, defect report, light failure, complaint, road surface, carriageway, asphalt
  broader: road condition

road maintenance:
  bg: поддръжка на пътищата
  cs: údržba silnic
  da: vejvedligeholdelse, asfaltarbejde
  de: Straßenunterhalt, Straßenreparatur
  el: συντήρηση οδών, συντήρηση δρόμων
  en: road maintenance, road repair
  es: mantenimiento de carreteras, conservación de carreteras
  et: teehoole, teehooldus, teede hooldus
  fi: teiden kunnossapito
  fr: entretien routier, entretien des routes
  ga: cothabháil bóithre
  hr: održavanje cesta
  hu: útkarbantartás, útfenntartás, kátyúzás
  it: manutenzione stradale, asfaltatura, manutenzione strade
  lt: kelių priežiūra
  lv: ceļu uzturēšana
  mt: manutenzjoni tat-toroq
  nl: wegonderhoud
  pl: utrzymanie dróg
  pt: manutenção de estradas, conservação rodoviária, alcatroar, repavimentação
  ro: întreținerea drumurilor, plombare gropi, asfaltări
  sk: údržba ciest
  sl: vzdrževanje cest
  sv: vägunderhåll
  see: road condition, winter maintenance, snow plough, road salt, road works, gritter, road authority
  see da: vintervej
  see de: Straßenmeisterei
  see lt: sniegas gatvėse
  see ro: material antiderapant

winter maintenance:
  bg: зимно поддържане, снегопочистване, почистване на сняг, опесъчаване
  cs: zimní údržba, úklid sněhu, posyp, odklízení sněhu, sypání
  da: vintertjeneste, snerydning, saltning, snerydde
  de: Winterdienst, Räumdienst, Räum- und Streudienst, Schneeräumung, Streudienst
  el: αποχιονισμός, αλάτι στους δρόμους
  en: winter service, snow clearing, gritting, winter road service
  es: vialidad invernal
  et: lumekoristus, talihoole, lumetõrje, lumekoristusteenus
  fi: talvikunnossapito, lumenauraus, auraus, hiekoitus, lumityöt, suolaus
  fr: viabilité hivernale, déneigement, salage, saler les routes
  ga: gritáil bóithre
  hr: zimska služba, čišćenje snijega, posipanje soli
  hu: hóeltakarítás, sózás, útszórás
  it: piano neve, sgombero neve, spargimento sale
  lt: sniego valymas, gatvių barstymas
  lv: sniega tīrīšana, ielu kaisīšana, sniega izvešana
  mt: tneħħija tal-borra
  nl: gladheidsbestrijding, strooiroute, ?strooien, sneeuwruimen, winterdienst
  pl: zimowe utrzymanie dróg, odśnieżanie, odśnieżanie ulic, posypywanie, odśnieżanie dróg
  pt: limpeza de neve
  ro: deszăpezire, utilaje de deszăpezire
  sk: zimná údržba, odpratávanie snehu, posyp, odhŕňanie snehu
  sl: zimska služba, pluženje snega, pluženje, posipanje, čiščenje snega
  sv: vinterväghållning, snöröjning, plogning, snöplogning, halkbekämpning, sandning
  see: road maintenance, snow plough, gritting route, grit bin
  broader: road maintenance

traffic offence:
  bg: пътно нарушение
  cs: dopravní přestupek, přestupky
  da: færdselsforseelse
  de: Verkehrsverstoß, Verkehrsordnungswidrigkeit
  el: τροχαία παράβαση
  en: traffic offence
  es: infracción de tráfico
  et: liiklusrikkumine, liiklusrikkumise
  fi: liikennerikkomus, pysäköintivirhe, liikennerikkomuksen
  fr: infraction routière, contravention
  ga: cion tráchta
  hr: prometni prekršaj, prekršaji
  hu: közlekedési szabálysértés
  it: infrazione stradale, contravvenzione
  lt: kelių eismo pažeidimas, KET pažeidimas
  lv: ceļu satiksmes pārkāpums
  mt: kontravenzjoni tat-traffiku, kontravenzjonijiet
  nl: verkeersovertreding
  pl: wykroczenie drogowe
  pt: infração de trânsito, contraordenação rodoviária
  ro: contravenție rutieră
  sk: dopravný priestupok, priestupky
  sl: prometni prekršek, prekrški, prometni prekrški
  sv: trafikförseelse
  see: parking, speeding, traffic fine, penalty points, speed limit, road safety, parking fine, wheel clamp
  see fr: ANTAI
  see mt: LESA
  see nl: CJIB

traffic fine:
  bg: глоба, фиш, глоба за скорост
  cs: pokuta za rychlost, dopravní pokuta
  da: færdselsbøde
  de: Strafzettel, Bußgeld, Strafzettel bezahlen, Bußgelder, Verkehrsstrafe, Verwarnungsgeld, Verkehrsbußgelder
  el: κλήση τροχαίας, ?κλήση, τροχαία κλήση
  en: traffic fine, speeding ticket
  es: multa de tráfico, sanciones de tráfico
  et: kiirusetrahv, liiklustrahv
  fi: liikennesakko
  fr: amende routière, amendes routières
  ga: fíneáil luais, fíneáil tráchta
  hr: kazna za brzinu, prometna kazna
  hu: közlekedési bírság, gyorshajtásért bírság
  it: multa stradale, verbale multa, multe, ?sanzioni, contravvenzioni, sanzionatorie, ?verbali
  lt: baudos už greitį, bauda už KET pažeidimą
  lv: sods par ātrumu, ceļu satiksmes sods
  mt: multa tat-traffiku
  nl: verkeersboete, verkeersboetes
  pl: mandat drogowy, mandat za prędkość, mandaty, mandaty drogowe, wystawione mandaty
  pt: multa de trânsito, coima de trânsito, multa de carro
  ro: amendă de circulație, amenzi de circulație, amendă radar, amenzi auto
  sk: pokuta za rýchlosť, dopravná pokuta
  sl: kazen za hitrost, prometna kazen
  sv: fortkörningsböter, trafikböter
  see: traffic offence, parking fine, highway code violation, illegal parking, monetary fine, wheel clamp, penalty points, speeding
  see de: Bußgeldeinnahmen
  broader: monetary fine

parking permit:
  bg: абонамент за паркиране
  cs: parkovací oprávnění, rezidentní parkování, rezident
  da: parkeringstilladelse, beboerparkering, beboerlicens, parkeringslicens, p-licens
  de: Anwohnerparken, Bewohnerparken, Parkausweis, Parkpickerl, Anwohnerparkausweis
  el: άδεια στάθμευσης, στάθμευση κατοίκων, κάρτα στάθμευσης, κάρτα μόνιμου κατοίκου
  en: parking permit, resident parking
  es: tarjeta de residente, tarjeta de estacionamiento, tarjeta de aparcamiento
  et: parkimisluba, elanikuparkimine, parkimisloa, elanikuparkimise
  fi: pysäköintilupa, asukaspysäköinti, pysäköintitunnus, asukaspysäköintitunnus, pysäköintiluvat
  fr: stationnement résidentiel, carte de stationnement, abonnement stationnement, macaron résident
  ga: cead páirceála
  hr: povlaštena parkirališna karta, povlaštena karta, parkiralište stanara
  hu: parkolási engedély, lakossági parkolás, várakozási engedély
  it: permesso di sosta, pass residenti, sosta residenti, abbonamento parcheggio
  lt: parkavimo leidimas, gyventojo parkavimo leidimas
  lv: stāvvietas atļauja
  mt: permess tal-parkeġġ
  nl: parkeervergunning, bewonerskaart
  pl: abonament parkingowy
  pt: dístico de residente, dístico, cartão de residente, estacionamento para residentes
  ro: abonament de parcare, parcare de reședință, loc de parcare rezident, parcare rezidenți, loc de parcare la bloc
  sk: parkovacia karta, rezidentské parkovanie, rezident
  sl: parkirna dovolilnica, abonma za parkiranje
  sv: parkeringstillstånd, boendeparkering, boendeparkeringstillstånd, p-tillstånd, parkeringskort
  see: parking, parking meter, parking zone, residents' parking, disc parking zone, resident parking permit
  broader: permit
  see bg: паркоматен
  see fi: parkkikiekko
  see ga: disc pháirceála
  see lt: m.Parking
  see nl: bezoekersparkeren
  see sk: parkovacia politika
  see sl: parkirna ura

parking zone:
  bg: синя зона, зона за платено паркиране, зелена зона, платено паркиране
  cs: parkovací zóna, modré zóny
  da: parkeringszone, betalingsparkering
  de: Parkzone, Parkraumbewirtschaftung, Parkgebührenzone
  el: ελεγχόμενη στάθμευση
  en: parking zone
  es: zona azul, zona verde aparcamiento, zona ORA, estacionamiento regulado
  et: parkimistsoon
  fi: pysäköintivyöhyke
  fr: zone de stationnement, zone bleue, stationnement payant
  ga: crios páirceála
  hr: parkirna zona, naplata parkiranja
  hu: parkolási zóna
  it: strisce blu, sosta a pagamento, sosta tariffata, sosta regolamentata, zone di sosta, ambiti di sosta, parcheggi a pagamento
  lt: rinkliavos zona
  lv: maksas stāvvietu zona
  mt: żona ta' parkeġġ
  nl: blauwe zone, parkeerzone, betaald parkeren, parkeertariefzone, tariefzone parkeren, parkeerregime, parkeergebied
  pl: strefa płatnego parkowania, płatne parkowanie, strefa parkowania, SPP, płatne parkingi
  pt: zona de estacionamento, zona azul
  ro: zonă de parcare
  sk: parkovacia zóna
  sl: modra cona, bele cone
  sv: parkeringszon, betalparkering
  see: parking permit, parking fee, parking, disc parking zone, parking meter, short-stay parking
  broader: parking

park and ride:
  bg: буферен паркинг, паркирай и пътувай, P+R
  cs: záchytné parkoviště, parkoviště P+R, P+R
  da: parkér og rejs, pendlerparkering, pendlerplads
  de: Park-and-Ride, Pendlerparkplatz, P+R, Park & Ride, Umsteigeparkplatz
  el: πάρκινγκ μετεπιβίβασης, χώρος μετεπιβίβασης
  en: park and ride, P+R
  es: aparcamiento disuasorio, park and ride
  et: pargi ja reisi
  fi: liityntäpysäköinti, liityntäparkki, liityntäpysäköinnin
  fr: parc relais, parking relais, P+R
  ga: páirceáil agus taisteal
  hr: parkiraj i vozi, P+R
  hu: P+R parkoló, P+R
  it: parcheggio di interscambio, parcheggio scambiatore
  lt: statyk ir važiuok
  lv: stāvparks
  mt: ipparkja u rkeb
  nl: transferium, P+R terrein, P+R, parkandride
  pl: parkuj i jedź, parking P+R, P+R
  pt: parque dissuasor, parque de interface, park and ride
  ro: parcare park and ride, parcare de transfer
  sk: záchytné parkovisko, P+R
  sl: parkiraj in se pelji, P+R
  sv: infartsparkering, pendlarparkering
  see: parking, public transport
  broader: parking

bicycle parking:
  bg: паркинг за велосипеди, велостоянка
  cs: stojan na kola, parkování kol
  da: cykelparkering, cykelstativ
  de: Fahrradabstellplatz, Fahrradständer, Radabstellanlage, Fahrradparkplatz, Fahrradgarage, Fahrradabstellanlage, Fahrradabstellplätze
  el: χώρος στάθμευσης ποδηλάτων
  en: bicycle parking, bike rack, cycle stand, bike parking, cycle parking, bike shed
  es: aparcabicis, aparcamiento de bicicletas, aparcamiento de bicis, aparcar la bici, parking de bicis
  et: rattaparkla, rattahoidla
  fi: pyöräpysäköinti, pyöräteline, pyöräparkki, pyörätelineet, pyöräpysäköinnin
  fr: stationnement vélo, arceau vélo, parking à vélos, parking vélo, garer son vélo, abri vélo
  ga: páirceáil rothar, raca rothar
  hr: parkiralište za bicikle, stalak za bicikle
  hu: kerékpártároló, kerékpártámasz, biciklitároló
  it: parcheggio biciclette, rastrelliera, rastrelliere, parcheggio bici, velostazione, cicloposteggi, portabiciclette
  lt: dviračių stovas, dviračių saugykla
  lv: velostāvvieta, velonovietne
  mt: parkeġġ għar-roti
  nl: fietsenstalling, fietsparkeren, fietsenrek, fietsparking, fietsbeugel, fietsnietjes, fietsparkeerplaats, fietsparkeerplaatsen, fietsstalling, fietsenparking
  pl: parking rowerowy, stojak rowerowy
  pt: estacionamento de bicicletas, bicicletário, suporte para bicicletas
  ro: parcare pentru biciclete, rastel de biciclete, rasteluri, parcări pentru biciclete
  sk: parkovanie bicyklov, stojan na bicykle
  sl: parkirišče za kolesa, kolesarnica, stojalo za kolesa
  sv: cykelparkering, cykelställ, cykelgarage
  see: bicycle, parking, bicycle locker, bicycle garage, cycle path, bicycle rack

cargo bike:
  bg: товарен велосипед, карго велосипед
  cs: nákladní kolo, cargo kolo
  da: ladcykel, ladcykler, Christianiacykel, Christianiacykler
  de: Lastenrad, Lastenfahrrad, Transportrad
  el: ποδήλατο φορτίου
  en: cargo bike
  es: bicicleta de carga, bici de carga
  et: kastiratas, veoratas, kastiratta, veoratta
  fi: tavarapyörä, kuormapyörä, laatikkopyörä
  fr: vélo cargo, vélos cargos, biporteur, triporteur
  ga: rothar lastais
  hr: teretni bicikl
  hu: teherbicikli, cargo bringa
  it: bici cargo, cargo bike
  lt: krovininis dviratis
  lv: kravas velosipēds
  mt: rota tal-merkanzija
  nl: bakfiets, vrachtfiets, bakfietsen
  pl: rower towarowy, rower cargo
  pt: bicicleta de carga, cargo bike
  ro: bicicletă cargo
  sk: nákladný bicykel
  sl: tovorno kolo
  sv: lastcykel, lådcykel, lådcyklar, lastcyklar
  see: bicycle, delivery
  broader: bicycle

electric bike:
  bg: електрически велосипед, електровелосипед, електрическо колело
  cs: elektrokolo, e-bike
  da: elcykel, elcykler
  de: E-Bike, Pedelec, Elektrofahrrad, Elektrorad, E-Bikes
  el: ηλεκτρικό ποδήλατο
  en: electric bike, e-bike, pedelec, ebike
  es: bicicleta eléctrica, bici eléctrica, ebike, e-bike
  et: elektriratas, elektrijalgratas, elektrirattad, elektrijalgratta
  fi: sähköpyörä, e-pyörä, sähköavusteinen polkupyörä
  fr: vélo électrique, VAE, vélos électriques, e-bike
  ga: rothar leictreach
  hr: električni bicikl, e-bicikl
  hu: elektromos kerékpár, pedelec, e-bike, elektromos bicikli
  it: bici elettrica, bicicletta a pedalata assistita, e-bike, ebike, bicicletta elettrica
  lt: elektrinis dviratis, elektriniai dviračiai
  lv: elektriskais velosipēds, elektrovelosipēds, elektriskie velosipēdi
  mt: rota elettrika
  nl: elektrische fiets, e-bike, elektrische fietsen, e-bikes
  pl: rower elektryczny, e-bike
  pt: bicicleta elétrica, ebike
  ro: bicicletă electrică, e-bike
  sk: elektrobicykel, elektrobicykle, e-bike
  sl: električno kolo, e-kolo, električna kolesa
  sv: elcykel, elcyklar, elassisterad cykel
  see: bicycle, electric scooter
  see fr: VTTAE
  see nl: speedpedelec
  broader: bicycle

dangerous goods:
  bg: опасни товари, превоз на опасни товари, ADR
  cs: nebezpečný náklad, přeprava nebezpečných věcí, ADR
  da: farligt gods
  de: Gefahrgut, Gefahrguttransport
  el: επικίνδυνα εμπορεύματα
  en: dangerous goods, hazardous cargo, ADR
  es: mercancías peligrosas, ADR
  et: ohtlik veos, ohtlikud kaubad
  fi: vaarallisten aineiden kuljetus, vaarallinen lasti
  fr: marchandises dangereuses, matières dangereuses, ADR
  ga: earraí contúirteacha
  hr: opasni teret, opasna roba, ADR
  hu: veszélyes áru, ADR
  it: merci pericolose, ADR
  lt: pavojingi kroviniai
  lv: bīstamās kravas
  mt: merkanzija perikoluża
  nl: gevaarlijke goederen, gevaarlijke lading
  pl: towary niebezpieczne, ADR
  pt: mercadorias perigosas, ADR, matérias perigosas
  ro: mărfuri periculoase, ADR
  sk: nebezpečný tovar, nebezpečný náklad, ADR
  sl: nevarno blago, ADR
  sv: farligt gods
  see: freight transport, truck

heavy load transport:
  bg: извънгабаритен превоз, извънгабаритен товар
  cs: nadrozměrný náklad, nadměrná přeprava
  da: særtransport, tung transport
  de: Schwertransport, Großraumtransport
  el: υπερμεγέθης μεταφορά, βαριές μεταφορές
  en: heavy load transport, abnormal load, oversize load
  es: transporte especial, carga sobredimensionada
  et: eriveos, suurmõõtmeline veos
  fi: erikoiskuljetus, erikoiskuljetuksen
  fr: transport exceptionnel, convoi exceptionnel
  ga: ualach mínormálta
  hr: izvanredni prijevoz
  hu: túlméretes szállítmány, túlsúlyos jármű
  it: trasporto eccezionale
  lt: negabaritinis krovinys, didžiagabaritis krovinys
  lv: lielgabarīta krava, smagsvara pārvadājumi
  mt: tagħbija tqila, tagħbija kbira żżejjed
  nl: exceptioneel vervoer, zwaar transport, uitzonderlijk vervoer
  pl: transport ponadgabarytowy, pojazd nienormatywny, przejazdy ponadgabarytowe, przewóz ponadgabarytowy
  pt: transporte excecional
  ro: transport agabaritic
  sk: nadrozmerný náklad, nadrozmerná preprava
  sl: izredni prevoz
  sv: tungtransport, dispenstransport
  see: truck, freight transport, heavy traffic
  broader: freight transport

cold chain:
  bg: хладилна верига, хладилен транспорт
  cs: chladírenský řetězec, chlazená přeprava
  da: kølekæde, køletransport
  de: Kühlkette, Kühltransport
  el: ψυκτική αλυσίδα, μεταφορά υπό ψύξη
  en: cold chain, refrigerated transport
  es: cadena de frío, transporte refrigerado, transporte frigorífico
  et: külmaahel, külmvedu, külmveo
  fi: kylmäketju, kylmäkuljetus, kylmäkuljetuksen
  fr: chaîne du froid, transport frigorifique
  ga: slabhra fuar, iompar cuisnithe
  hr: hladni lanac, rashladni prijevoz
  hu: hűtőlánc, hűtött szállítás
  it: catena del freddo, trasporto refrigerato
  lt: šaldymo grandinė, šaldomų krovinių vežimas
  lv: aukstumķēde, saldētu kravu pārvadājumi, aukstumķēžu
  mt: katina tal-friġġ, trasport refriġerat
  nl: koelketen, gekoeld transport
  pl: łańcuch chłodniczy, transport chłodniczy
  pt: cadeia de frio, transporte refrigerado
  ro: lanț frigorific, transport frigorific
  sk: chladiarenský reťazec, chladiarenská preprava
  sl: hladna veriga, hladilni prevoz
  sv: kylkedja, kyltransport
  see: logistics, freight transport
  see es: camión frigorífico
  see fr: camion frigorifique
  broader: logistics

used car:
  bg: употребяван автомобил, кола втора ръка, коли втора употреба
  cs: ojeté auto, ojetý vůz, ojetina
  da: brugtbil, brugte biler
  de: Gebrauchtwagen, Gebrauchtwagenmarkt
  el: μεταχειρισμένο αυτοκίνητο, μεταχειρισμένα αμάξια
  en: used car, second-hand car
  es: coche de segunda mano, coche usado, coches de ocasión
  et: kasutatud auto
  fi: käytetty auto, vaihtoauto
  fr: voiture d'occasion
  ga: carr athláimhe, carranna athláimhe
  hr: rabljeni automobil, rabljena vozila, rabljeni auti, polovni auti
  hu: használt autó, használtautó
  it: auto usata, macchine usate
  lt: naudotas automobilis
  lv: lietots auto, lietotas automašīnas
  mt: karozza użata, karozzi second hand
  nl: tweedehandsauto, ?occasion, tweedehands auto
  pl: samochód używany, auto używane
  pt: carro usado, carros em segunda mão
  ro: mașină second hand, mașină rulată
  sk: ojazdené auto, jazdené auto, ojazdenina
  sl: rabljen avto, rabljeno vozilo, rabljeni avtomobili
  sv: begagnad bil, bytbil
  see: car, vehicle inspection, car dealer, new registrations
  see bg: mobile.bg
  see da: købe bil, Bilbasen
  see de: Auto kaufen
  see en: buy a car, sell my car
  see es: vender coche
  see et: autode müük, auto24, autode müügi
  see fi: auton osto, Nettiauto
  see fr: acheter une voiture
  see ga: carranna ar díol, DoneDeal
  see hr: Index auti
  see hu: autóvásárlás
  see it: comprare auto
  see lt: automobilių pardavimas, automobilių turgus, Autoplius
  see lv: auto sludinājumi
  see mt: karozzi għall-bejgħ
  see nl: auto kopen
  see pl: Otomoto
  see pt: comprar carro
  see ro: vând mașină, autovit, mașini de vânzare
  see sl: Avto.net
  see sv: köpa bil
  broader: car

car dealer:
  bg: автокъща
  cs: autobazar, bazar aut
  da: bilforhandler
  de: Autohaus, Autohändler
  el: αντιπροσωπεία αυτοκινήτων
  en: car dealer, car dealership
  es: concesionario de coches, ?concesionario
  et: autokauplus
  fi: autokauppa, autoliike
  fr: concessionnaire automobile, garagiste vendeur, concessionnaire
  ga: déileálaí carranna
  hr: autosalon
  hu: autókereskedés
  it: concessionaria auto, ?concessionario, autosalone
  lt: automobilių salonas
  lv: autosalons, auto tirdzniecība
  mt: bejjiegħ tal-karozzi
  nl: autodealer, autobedrijf, autobedrijven
  pl: salon samochodowy, komis samochodowy, komis
  pt: concessionário automóvel, stand automóvel, stand de automóveis, stands
  ro: dealer auto
  sk: autobazár, bazár áut
  sl: avtosalon
  sv: bilhandlare, bilfirma
  see: used car

vehicle inspection:
  bg: технически преглед, годишен технически преглед, ГТП, преглед на кола
  cs: technická kontrola, STK, technická
  da: bilsyn, synshal, ?syn, syn af bil, synsrapport
  de: Hauptuntersuchung, TÜV, Fahrzeugprüfung, Pickerl, ?HU, TÜV-Termin, TÜV Stellen, TÜV Prüfstellen
  el: τεχνικός έλεγχος οχημάτων, ΚΤΕΟ, ΚΤΕΟ ραντεβού
  en: vehicle inspection, roadworthiness test, MOT test, MOT, car inspection, roadworthiness, vehicle test
  es: inspección técnica de vehículos, ITV, pasar la ITV, cita ITV, inspección de coche
  et: tehnoülevaatus, ülevaatus, ülevaatuspunkt, tehnonõuded
  fi: katsastus, ajoneuvon katsastus, katsastaa, katsastusasema, auton katsastus, katsastuksen
  fr: contrôle technique, CT voiture
  ga: tástáil feithicle, NCT
  hr: tehnički pregled vozila, tehnički pregled, tehnički
  hu: műszaki vizsga, gépjármű műszaki vizsga, ?műszaki, műszakiztatás
  it: revisione auto, revisione veicoli, revisione macchina, bollino revisione, ?revisione, centri revisione, centri di revisione
  lt: techninė apžiūra, transporto priemonių techninė apžiūra, TA, techapžiūra, techninės apžiūros centras
  lv: tehniskā apskate, transportlīdzekļa tehniskā apskate, tehniskā apskate auto, TA
  mt: spezzjoni tal-vetturi, VRT
  nl: apk, autokeuring, technische keuring, apk-keuring, keuringsstation
  pl: badanie techniczne pojazdu, przegląd techniczny samochodu, przegląd samochodu, stacja kontroli pojazdów, badanie techniczne
  pt: inspeção automóvel, inspeção periódica obrigatória, IPO, inspeção do carro, centro de inspeções, inspeção periódica
  ro: inspecție tehnică periodică, ITP, inspecție auto, programare ITP, stație ITP, inspecții tehnice
  sk: technická kontrola vozidla, STK
  sl: tehnični pregled vozila, tehnični pregled
  sv: bilbesiktning, kontrollbesiktning, fordonsbesiktning, besikta bilen, besiktiga
  see: vehicle, vehicle registration, car repair, used car
  see hu: zöldkártya
  see sv: Bilprovningen

car repair:
  bg: автосервиз, ремонт на автомобили, автомонтьор, монтьор, сервиз за коли
  cs: autoservis, oprava auta, automechanik, servis aut
  da: autoværksted, bilreparation, mekaniker, værksted, reparere bil
  de: Autowerkstatt, Kfz-Werkstatt, Autoreparatur, ?Werkstatt, Auto reparieren, Mechaniker
  el: συνεργείο αυτοκινήτων, επισκευή αυτοκινήτων, συνεργείο, μηχανικός αυτοκινήτων, σέρβις αυτοκινήτου
  en: car repair, auto repair shop, ?mechanic, ?garage, car mechanic
  es: taller mecánico, taller de coches, reparación de automóviles, ?mecánico, ?taller, ?talleres
  et: autoteenindus, autoremont, auto remont, autoteenindused, töökoda, automehaanik
  fi: autokorjaamo, autohuolto, automekaanikko, huoltokorjaamo
  fr: garage automobile, réparation automobile, mécanicien auto, réparer sa voiture
  ga: deisiú carranna, garáiste deisiúcháin, garáiste, meicneoir, garáistí, meicneoirí, meicneora
  hr: autoservis, popravak automobila, automehaničar, mehaničar, servis auta
  hu: autószerviz, autójavítás, autószerelő
  it: autofficina, riparazione auto, meccanico auto, ?officina
  lt: autoservisas, automobilių remontas, auto remontas, automechanikas
  lv: autoserviss, auto remonts, automehāniķis, auto serviss
  mt: garaxx tat-tiswija, tiswija tal-karozzi, mekkanik, garaxx, mekkaniks
  nl: autogarage, autoreparatie, garagebedrijf, automonteur
  pl: warsztat samochodowy, naprawa samochodów, mechanik, mechanik samochodowy, mechanicy
  pt: oficina automóvel, reparação automóvel, ?mecânico, ?oficina, arranjar o carro
  ro: service auto, reparații auto, mecanic auto, atelier auto, service mașini
  sk: autoservis, oprava áut, automechanik, servis áut
  sl: avtoservis, avtomehanična delavnica, avtomehanik, servis avtomobila
  sv: bilverkstad, bilreparation, bilverkstäder, bilmekaniker, verkstad, laga bilen
  see: car, vehicle inspection, vehicle breakdown, car parts, tyre, roadside assistance
  see cs: pneuservis
  see el: φανοποιείο
  see fr: carrossier
  see hr: vulkanizer
  see hu: autómentő
  see it: carrozzeria, gommista
  see mt: panel beater
  see pt: bate-chapas
  see ro: vopsitorie auto
  see sk: pneuservis
  see sl: vulkanizer
  broader: repair

car parts:
  bg: авточасти, части за кола
  cs: autodíly, díly na auto
  da: autodele
  de: Autoteile, Kfz-Teile
  el: ανταλλακτικά αυτοκινήτων
  en: car parts, auto parts
  es: recambios de coche
  et: autovaruosad
  fi: autonosat, varaosat autoon
  fr: pièces auto, pièces détachées auto, pièces automobiles
  ga: páirteanna cairr
  hr: autodijelovi
  hu: autóalkatrész
  it: ricambi auto
  lt: automobilių dalys, auto dalys
  lv: auto rezerves daļas, auto detaļas
  mt: partijiet tal-karozzi
  nl: auto-onderdelen
  pl: części samochodowe, części do samochodu
  pt: peças auto
  ro: piese auto
  sk: autodiely, diely na auto
  sl: avtodeli, rezervni deli avto
  sv: bildelar
  see: car repair, roadside assistance

tyre:
  bg: автомобилна гума, гуми, автогуми
  cs: pneumatika, pneumatiky, gumy, pneu
  da: bildæk, dæk
  de: ?Reifen, Autoreifen
  el: ελαστικά αυτοκινήτου, λάστιχα αυτοκινήτου, λάστιχα, ελαστικά
  en: tyre, tire
  es: neumático
  et: rehv, autorehv
  fi: rengas, autonrengas, renkaat, renkaan
  fr: pneu, pneumatique, pneus
  ga: bonn cairr, boinn, bonn
  hr: autoguma, pneumatik, gume, auto gume
  hu: gumiabroncs, autógumi, gumi
  it: pneumatico, gomme auto, gomme
  lt: padanga
  lv: riepa, riepas
  mt: tajer, tajers, tyres
  nl: autoband, ?banden
  pl: opona
  pt: pneu, pneumático, pneus
  ro: anvelopă, cauciuc auto, anvelope, cauciucuri
  sk: pneumatika, gumy
  sl: pnevmatika, avtoguma, gume
  sv: däck, bildäck
  see: car repair, vehicle
  see da: dækskifte, sommerdæk
  see de: Reifenwechsel
  see el: βουλκανιζατέρ
  see en: snow chains
  see es: cadenas de nieve
  see et: rehvivahetus, rehvitöökoda
  see fi: rengasliike, renkaanvaihto
  see hu: gumicsere, gumis, gumicserék
  see it: catene da neve
  see nl: bandenwissel
  see pl: wulkanizacja, wymiana opon
  see pt: jantes
  see ro: vulcanizare
  see sl: letne gume
  see sv: däckbyte, sommardäck

driver:
  bg: шофьор, водач
  cs: řidič, šofér
  da: chauffør, bilist
  de: Fahrer, Kraftfahrer, Lenker, Autofahrer
  el: ?οδηγός, σοφέρ
  en: driver, chauffeur
  es: conductor, chofer
  et: autojuht, sõidukijuht
  fi: kuljettaja, autoilija, kuski
  fr: chauffeur, conducteur routier, conducteur
  ga: tiománaí, tiománaithe
  hr: vozač, šofer
  hu: járművezető, sofőr, gépkocsivezető
  it: conducente, autista
  lt: vairuotojas, šoferis
  lv: autovadītājs, šoferis, vadītājs
  mt: sewwieq, xufier, driver
  nl: chauffeur, ?bestuurder, automobilist
  pl: kierowca, szofer
  pt: condutor, motorista, motoristas, chofer
  ro: șofer, conducător auto
  sk: vodič, šofér
  sl: voznik, šofer, šoferji
  sv: förare, chaufför, bilförare
  see: driving licence, tachograph, lorry driver, bus driver, driving school, truck, motorist
  see de: Lenkzeiten
  see el: επαγγελματίας οδηγός
  see ro: șofer profesionist

driving school:
  bg: автошкола, шофьорски курс
  cs: autoškola
  da: køreskole, køretimer, kørelærer, tage kørekort
  de: Fahrschule, Fahrlehrer, Fahrstunde
  el: σχολή οδηγών, μαθήματα οδήγησης
  en: driving school, driving lessons, learn to drive, driving instructor
  es: autoescuela, clases de conducir, sacarse el carnet
  et: autokool, autokoolid, sõidutund
  fi: autokoulu, ajotunti, ajo-opetus, ajotunnin
  fr: auto-école, école de conduite, leçon de conduite
  ga: scoil tiomána, ceachtanna tiomána, teagascóir tiomána
  hr: autoškola, instruktor vožnje
  hu: autósiskola, járművezető-oktatás, KRESZ-tanfolyam, vezetni tanulni
  it: scuola guida, autoscuola, lezioni di guida
  lt: vairavimo mokykla, vairavimo kursai, vairavimo instruktorius
  lv: autoskola, braukšanas instruktors
  mt: skola tas-sewqan, lezzjonijiet tas-sewqan, driving school
  nl: rijschool, rijles, rijlessen, rijinstructeur
  pl: nauka jazdy, szkoła jazdy, nauka jazdy samochodem
  pt: escola de condução, aulas de condução, tirar a carta, autoescola
  ro: școli de șoferi, școală auto, instructor auto
  sk: autoškola
  sl: avtošola, vožnja v avtošoli
  sv: körskola, trafikskola, körkortsutbildning, körlektion, övningskörning
  see: driving licence, driver, driving test
  see lv: B kategorija

driving test:
  bg: изпит за книжка
  cs: řidičák zkouška
  da: køreprøve
  de: Fahrprüfung, Führerscheinprüfung, Fahrerlaubnisprüfung
  el: εξετάσεις οδήγησης
  en: driving test, driving exam
  es: examen de conducir, examen práctico
  et: sõidueksam
  fi: ajokoe, inssiajo, ajokokeen
  fr: passer le permis, examen du permis
  ga: triail tiomána
  hr: vozački ispit, polaganje vozačkog
  hu: forgalmi vizsga
  it: esame patente, esame di guida
  lt: vairavimo egzaminas
  lv: braukšanas eksāmens
  mt: test tas-sewqan, test tat-teorija
  nl: rijexamen
  pl: egzamin na prawo jazdy, egzamin na prawko
  pt: exame de condução
  ro: examen auto
  sk: vodičská skúška
  sl: vozniški izpit, CPP izpit
  sv: körprov, uppkörning
  see: driving school

bus station:
  bg: автогара
  cs: autobusové nádraží
  da: busterminal, rutebilstation, busstation
  de: Busbahnhof, ZOB
  el: σταθμός λεωφορείων, ΚΤΕΛ
  en: bus station, coach station, bus terminal
  es: estación de autobuses, estación de bus
  et: bussijaam
  fi: linja-autoasema
  fr: gare routière
  ga: stáisiún bus
  hr: autobusni kolodvor
  hu: autóbusz-pályaudvar, buszpályaudvar
  it: autostazione, stazione degli autobus, terminal bus
  lt: autobusų stotis, autobusų stočių
  lv: autoosta
  mt: stazzjon tal-karozzi tal-linja, terminus tal-karozzi tal-linja
  nl: busstation
  pl: dworzec autobusowy, dworzec PKS, dworce autobusowe
  pt: terminal rodoviário, estação rodoviária, terminal de autocarros, terminais rodoviários, rodoviária
  ro: autogară
  sk: autobusová stanica
  sl: glavna avtobusna postaja, avtobusni terminal, avtobusni kolodvor, kolodvor
  sv: busstation, bussterminal
  see: bus, bus stop, transport interchange
  see ga: Busáras
  see pl: PKS

transit route:
  bg: автобусна линия, линия на градския транспорт, маршрутна мрежа, линия
  cs: linka MHD, autobusová linka, síť linek, ?linka, autobusové linky, autobusových linek
  da: buslinje, buslinjer, rutenet, busrute, togrute
  de: Buslinie, Liniennetz, Streckennetz, Linienverlauf, Linienverläufe, Busnetz
  el: γραμμή λεωφορείου, λεωφορειακή γραμμή, δίκτυο γραμμών
  en: bus route, transit line, transit route, bus lines
  es: línea de autobús, líneas de transporte, red de autobuses, líneas de autobús, recorridos de autobuses, rutas de autobús
  et: bussiliin, ühistranspordi liin, liinivõrk, liin, liinivõrgu
  fi: bussilinja, linjasto, ?linja
  fr: ligne de bus, lignes de transport, réseau de bus
  ga: bealach bus, líne iompair, bealaí bus
  hr: autobusna linija, linije javnog prijevoza, ?linija
  hu: buszvonal, viszonylat, járathálózat, buszjáratok, viszonylatok, járathálózatok
  it: linea autobus, linee del trasporto pubblico, rete autobus, linee bus, percorsi autobus, autolinee, linee TPL, percorsi TPL, linee di superficie, linee urbane
  lt: autobusų maršrutas, viešojo transporto maršrutai, maršruto numeris
  lv: autobusa maršruts, sabiedriskā transporta maršruti, maršruta numurs
  mt: rotta tal-karozza tal-linja, rotot tal-linja
  nl: buslijn, lijnennet, reisweg
  pl: linia autobusowa, sieć linii, numer linii
  pt: linha de autocarro, carreira, rede de autocarros, linhas de ônibus
  ro: linie de autobuz, trasee transport public, traseu de autobuz, trasee de autobuz
  sk: linka MHD, autobusová linka, sieť liniek, ?linka, autobusové linky, autobusových liniek
  sl: avtobusna linija, linije javnega prevoza, ?linija
  sv: busslinje, linjenät, ?linje
  see: public transport, tram line, metro line, transit map, bus, timetable

transit map:
  bg: схема на градския транспорт
  cs: schéma linek
  da: linjekort
  de: Linienplan, Liniennetzplan
  el: χάρτης δικτύου συγκοινωνιών
  en: transit map, network map, metro map, tube map
  es: mapa de metro, plano de metro
  et: liiniskeem
  fi: linjakartta
  fr: plan du réseau, plan de métro, plan de bus
  ga: léarscáil líonra
  hr: karta linija
  hu: hálózati térkép
  it: mappa metro
  lt: maršrutų schema
  lv: maršrutu shēma
  mt: mappa tar-rotot
  nl: lijnkaart
  pl: schemat linii
  pt: mapa do metro
  ro: hartă metrou, harta metroului
  sk: schéma liniek
  sl: shema linij
  sv: linjekarta
  see: transit route, tram line, metro line

public transport disruption:
  bg: промени в обществения транспорт, прекъсване на движението, промяна на маршрут, отклонение на автобус
  cs: výluka, mimořádnost v dopravě, objížďky MHD, odklon
  da: aflyste tog, trafikforstyrrelser, aflysning af bus
  de: Streckensperrung, Betriebsstörung, Fahrplanstörung
  el: διακοπή δρομολογίων, τροποποίηση δρομολογίων
  en: public transport disruption, service alert, service disruption, cancelled trains
  es: incidencias del transporte, interrupción del servicio de transporte, metro cortado, averías de tren, avería en el metro
  et: liiklushäire, liikluskatkestus, liikluskatkestused
  fi: liikennehäiriö, poikkeusliikenne, peruttu juna, häiriötiedote, perutut vuorot, poikkeusliikenteen
  fr: perturbation du trafic, interruption de ligne, trafic perturbé, métro en panne, perturbations
  ga: cur isteach ar sheirbhísí iompair
  hr: poremećaj u prometu, izmjena prometovanja, obilazak, izmjena linije
  hu: forgalmi zavar, forgalmi változás, járatkimaradás
  it: interruzione del servizio di trasporto, avvisi di servizio, linea sospesa, treni cancellati
  lt: eismo sutrikimas, maršruto pakeitimas
  lv: satiksmes traucējumi, izmaiņas kustībā
  mt: tfixkil fit-trasport
  nl: verstoring openbaar vervoer, treinstoring, geen treinen
  pl: utrudnienia w ruchu, utrudnienia w komunikacji, utrudnienia, zmiana trasy autobusu
  pt: perturbação no serviço de transporte, interrupção de linha, metro parado, supressão de comboios, perturbações
  ro: perturbări de trafic, deviere de traseu, trenuri anulate, tramvaie deviate
  sk: výluka, mimoriadnosť v doprave, obchádzka MHD
  sl: motnje v prometu
  sv: trafikstörning, inställda tåg, inställt
  see: delay, public transport, replacement bus, traffic information, road works, detour
  see el: απεργία μετρό, απεργία ΜΜΜ
  see hu: mávinform
  see pt: greve dos comboios, greve do metro
  see ro: grevă metrou, grevă STB

demand-responsive transport:
  bg: транспорт по заявка, транспорт при поискване
  cs: poptávková doprava, doprava na zavolání
  da: flextrafik, behovsstyret trafik
  de: Rufbus, Anrufsammeltaxi, On-Demand-Verkehr
  el: μεταφορά κατά παραγγελία
  en: demand-responsive transport, dial-a-ride, on-demand bus
  es: transporte a la demanda
  et: nõudetransport, nõudetranspordi, nõudetransporti
  fi: kutsuliikenne, kutsubussi, kutsuliikenteen
  fr: transport à la demande, TAD
  ga: iompar ar éileamh
  hr: prijevoz na poziv
  hu: igényvezérelt közlekedés, hívójárat, hívójáratok
  it: trasporto a chiamata, servizio a chiamata
  lt: transportas pagal poreikį, pavėžėjimo paslauga
  lv: transports pēc pieprasījuma
  mt: trasport fuq talba
  nl: vraagafhankelijk vervoer, belbus, flexvervoer
  pl: transport na żądanie, transport na telefon
  pt: transporte a pedido, transporte flexível
  ro: transport la cerere
  sk: doprava na zavolanie, doprava na požiadanie
  sl: prevoz na klic, prevoz na zahtevo
  sv: anropsstyrd trafik, ringbuss
  see: public transport, taxi, community bus
  broader: public transport

school transport:
  bg: ученически превоз, училищен автобус
  cs: školní autobus, doprava do školy
  da: skolebus, skolebefordring
  de: Schulbus, Schülerverkehr, Schulbusse
  el: μεταφορά μαθητών, σχολικό λεωφορείο
  en: school transport, school bus, school route, school buses
  es: transporte escolar, autobús escolar, ruta escolar, autobuses escolares, ruta del colegio
  et: koolibuss, õpilasliin, koolibussi
  fi: koulukuljetus, koulubussi, koulukuljetuksen
  fr: transport scolaire, bus scolaire, car scolaire, ramassage scolaire
  ga: iompar scoile, bus scoile
  hr: prijevoz učenika, školski autobus
  hu: iskolabusz, diákszállítás
  it: trasporto scolastico, scuolabus, scuola bus, pulmino, trasporto alunni
  lt: mokinių vežimas, mokyklinis autobusas
  lv: skolēnu pārvadājumi, skolas autobuss
  mt: trasport tal-iskola, xarabank tal-iskola
  nl: leerlingenvervoer, schoolbus
  pl: dowóz uczniów, autobus szkolny, gimbus
  pt: transporte escolar, autocarro escolar, carrinha da escola
  ro: transport școlar, microbuz școlar, microbuze școlare, autobuz școlar
  sk: školský autobus, doprava do školy
  sl: šolski prevoz, šolski avtobus
  sv: skolskjuts, skolbuss
  see: bus, public transport, school street, route to school, school commuters
  see en: school run

high-speed train:
  bg: високоскоростен влак, високоскоростна железница
  cs: vysokorychlostní vlak, vysokorychlostní trať, rychlovlak
  da: højhastighedstog
  de: Hochgeschwindigkeitszug
  el: τρένο υψηλής ταχύτητας
  en: high-speed train, high-speed rail, bullet train
  es: tren de alta velocidad, alta velocidad ferroviaria
  et: kiirrong, kiirraudtee
  fi: suurnopeusjuna
  fr: train à grande vitesse, ligne à grande vitesse, LGV
  ga: traein ardluais
  hr: brzi vlak, željeznica velikih brzina
  hu: nagysebességű vonat
  it: treno ad alta velocità, alta velocità ferroviaria, treni veloci, TAV
  lt: greitasis traukinys, greitasis geležinkelis
  lv: ātrvilciens, ātrgaitas dzelzceļš
  mt: ferrovija b'veloċità għolja
  nl: hogesnelheidstrein, hogesnelheidslijn, HSL
  pl: pociąg dużych prędkości, kolej dużych prędkości, KDP, szybka kolej
  pt: comboio de alta velocidade, alta velocidade
  ro: tren de mare viteză, trenuri de mare viteză
  sk: vysokorýchlostný vlak, vysokorýchlostná trať
  sl: hitri vlak, hitra železnica
  sv: höghastighetståg, snabbtåg
  see: train, railway, long-distance train
  see de: ICE
  see en: TGV
  see es: trenes AVE, Ouigo, Iryo
  see fr: TGV, Ouigo, Eurostar
  see hu: gyorsvonat, gyorsvonatok
  see it: Frecciarossa
  see pt: TGV, Alfa Pendular
  see ro: tren rapid
  broader: train

cable car:
  bg: въжена линия, кабинков лифт, ?лифт, гондола, кабинка
  cs: lanovka, lanová dráha, lanovek
  da: svævebane, tovbane, gondol, kabelbane
  de: Seilbahn, Gondel, Bergbahn
  el: τελεφερίκ
  en: cable car, ropeway, gondola lift
  es: teleférico, telecabina
  et: köisraudtee, köistee
  fi: köysirata, köysiradat
  fr: téléphérique, télécabine
  ga: carr cábla
  hr: žičara, gondola
  hu: drótkötélpálya
  it: funivia, cabinovia
  lt: lynų kelias
  lv: trošu vagoniņš
  mt: karozza tal-kejbil
  nl: kabelbaan, gondel
  pl: kolej linowa, kolejka linowa, gondola, kolejek linowych, koleje linowe, kolejki linowe
  pt: teleférico
  ro: telecabină, telegondolă
  sk: lanovka, lanová dráha, lanoviek
  sl: žičnica, gondolska žičnica, gondola
  sv: linbana, kabinbana, gondol
  see: public transport, funicular, ski lift, chairlift
  see sv: bergbana

ski lift:
  bg: ски влек
  cs: vlek, lyžařský vlek
  da: skilift
  de: Skilift
  el: αναβατήρας σκι
  en: ski lift
  es: remonte
  et: suusatõstuk
  fi: hiihtohissi
  fr: remontées mécaniques
  ga: ardaitheoir sciála
  hr: vučnica
  hu: sílift, síliftek
  it: skilift, impianti di risalita
  lt: slidininkų keltuvas
  lv: slēpotāju pacēlājs
  mt: lift tal-iskijar
  nl: skilift
  pl: wyciąg narciarski, ?wyciąg
  pt: telesqui
  ro: teleschi
  sk: vlek, lyžiarsky vlek
  sl: vlečnica, smučarske žičnice
  sv: skidlift
  see: cable car, skiing, winter sports, chairlift, funicular

nautical chart:
  bg: морска карта, навигационни карти
  cs: námořní mapa
  da: søkort
  de: Seekarte
  el: ναυτικός χάρτης
  en: nautical chart, ENC, sea chart
  es: carta náutica
  et: merekaart, merekaardi
  fi: merikartta
  fr: carte marine
  ga: cairt mhara
  hr: pomorska karta
  hu: tengeri térkép, hajózási térkép
  it: carta nautica
  lt: jūrlapis
  lv: jūras karte, jūras karšu
  mt: mappa nawtika
  nl: zeekaart
  pl: mapa morska, mapa nawigacyjna
  pt: carta náutica
  ro: hartă nautică, hartă maritimă
  sk: námorná mapa
  sl: pomorska karta, navtična karta
  sv: sjökort
  see: maritime transport, ship, lighthouse, buoy
  see de: Seezeichen
  see et: navigatsioonimärk, navigatsioonimärgi
  see fi: merimerkki
  see fr: balise maritime, SHOM
  see nl: vaarwegmarkering
  see sv: sjömärke

lighthouse:
  bg: морски фар
  cs: maják
  da: fyrtårn
  de: Leuchtturm
  el: φάρος
  en: lighthouse
  es: faro marítimo, ?faros, ?faro
  et: tuletorn
  fi: majakka
  fr: phare maritime, phares, phare
  ga: teach solais
  hr: svjetionik, svjetionici
  hu: világítótorony
  it: faro marittimo, ?faro
  lt: švyturys
  lv: bāka
  mt: fanal
  nl: vuurtoren
  pl: latarnia morska
  pt: farol marítimo, ?faróis, ?farol
  ro: far maritim, ?faruri, ?far
  sk: maják
  sl: svetilnik
  sv: fyr
  see: nautical chart, buoy

port call:
  bg: посещение на пристанище
  cs: připlutí lodi
  da: skibsanløb, havneanløb
  de: Schiffsanlauf, Schiffsankünfte
  el: προσέγγιση πλοίου, ελλιμενισμός
  en: port call, vessel arrivals
  es: escala de buques, atraque, escalas de cruceros
  et: laeva saabumine, laevakülastus, laeva saabumise
  fi: satamakäynti, aluskäynti, satamakäynnin, aluskäynnin
  fr: escale de navire, escale portuaire, escales
  ga: cuairt chalafoirt
  hr: dolazak broda, pristajanje brodova
  hu: hajóérkezés
  it: scalo portuale, arrivi navi, attracco
  lt: laivo įplaukimas
  lv: kuģu ienākšana
  mt: żjara fil-port, irmiġġ ta' bastiment
  nl: scheepsaanloop, havenbezoek
  pl: zawinięcie do portu
  pt: escala de navios, acostagem, atracar, escalas de cruzeiros
  ro: escală navă, acostare, escale
  sk: príchod lode
  sl: prihod ladje, privez ladje
  sv: hamnanlöp, fartygsanlöp
  see: seaport, mooring, cargo handling, quay, ship, ship traffic
  see bg: пристанищна дейност
  see cs: přístavní operace
  see es: estiba
  see et: kai
  see fi: laiturialue
  see fr: dockers
  see ga: beart loinge
  see lt: krova
  see lv: kravu apgrozījums
  see sk: prístavné operácie

transport infrastructure:
  bg: транспортна инфраструктура
  cs: dopravní infrastruktura, dopravní stavby, dopravních staveb
  da: transportinfrastruktur, trafikanlæg
  de: Verkehrsinfrastruktur, Verkehrsnetz
  el: υποδομές μεταφορών, συγκοινωνιακές υποδομές
  en: transport infrastructure, transport network
  es: infraestructura de transporte, red de transporte
  et: transporditaristu, transpordivõrk, transpordivõrgu
  fi: liikenneinfrastruktuuri, liikenneverkko, väylä
  fr: infrastructure de transport, réseau de transport
  ga: bonneagar iompair
  hr: prometna infrastruktura, prometna mreža
  hu: közlekedési infrastruktúra, közlekedési hálózat
  it: infrastruttura di trasporto, rete di trasporto
  lt: transporto infrastruktūra, transporto tinklas
  lv: transporta infrastruktūra, transporta tīkls
  mt: infrastruttura tat-trasport
  nl: vervoersinfrastructuur, verkeersinfrastructuur, vervoersnetwerk
  pl: infrastruktura transportowa, sieć transportowa
  pt: infraestrutura de transportes, rede de transportes
  ro: infrastructură de transport, rețea de transport
  sk: dopravná infraštruktúra, dopravná sieť
  sl: prometna infrastruktura, prometno omrežje
  sv: transportinfrastruktur, transportnät
  see: transport, road, railway, TEN-T
  see bg: пътна инфраструктура

TEN-T:
  bg: TEN-T
  cs: TEN-T
  da: TEN-T
  de: TEN-T
  el: TEN-T
  en: TEN-T
  es: TEN-T
  et: TEN-T
  fi: TEN-T
  fr: TEN-T
  ga: TEN-T
  hr: TEN-T
  hu: TEN-T
  it: TEN-T
  lt: TEN-T
  lv: TEN-T
  mt: TEN-T
  nl: TEN-T
  pl: TEN-T
  pt: TEN-T
  ro: TEN-T
  sk: TEN-T
  sl: TEN-T
  sv: TEN-T
  see: transport infrastructure
  broader: transport infrastructure

moving company:
  bg: хамалски услуги, преместване на домакинство, хамали
  cs: stěhování, stěhovací firma, stěhováci
  da: flyttefirma, flyttemand, flyttemænd
  de: Umzugsunternehmen, Möbeltransport, Umzugsfirma, Umzugsdienst
  el: μεταφορική εταιρεία, μετακόμιση, μετακομίσεις
  en: moving company, removals, movers, removal company
  es: mudanza, empresa de mudanzas
  et: kolimisteenus, kolimisfirma, kolimisabi, kolimisteenused
  fi: muuttopalvelu, muuttofirma
  fr: déménagement, déménageur
  ga: comhlacht aistrithe troscáin
  hr: selidba, selidbene usluge, selidba stana
  hu: költöztetés, költöztető cég, költöztetők
  it: trasloco, ditta di traslochi
  lt: perkraustymo paslaugos, perkraustymas, baldų pervežimas
  lv: pārvākšanās pakalpojumi, mantu pārvešana, mēbeļu pārvešana, krāvēji
  mt: ġarr tal-għamara, ġarr
  nl: verhuisbedrijf, verhuizer, verhuisbedrijven
  pl: przeprowadzka, firma przeprowadzkowa, przeprowadzek
  pt: mudanças, empresa de mudanças
  ro: mutări mobilă, firmă de mutări, ?mutări, transport mobilă
  sk: sťahovanie, sťahovacia firma, sťahováci
  sl: selitev, selitveni servis, selitve, selitveni
  sv: flyttfirma, flytthjälp
  see: truck, delivery, moving house
  see bg: преместване
  see da: flyttebil
  see de: Umzugswagen
  see en: removal van
  see fi: muuttoauto, muuttolaatikot
  see hu: tehertaxi
  see lv: kravu taksi
  see nl: verhuiswagen, verhuislift
  see sv: flyttbil

space industry:
  bg: космонавтика, космически полет
  cs: kosmonautika, vesmírný let
  da: rumfart
  de: Raumfahrt
  el: διαστημική, διαστημική πτήση, διαστημική τεχνολογία
  en: spaceflight, space industry, space company
  es: astronáutica, vuelo espacial
  et: kosmosetööstus, kosmoselend, kosmoselennu
  fi: avaruusala, avaruuslento, avaruuslennon
  fr: aérospatiale, vol spatial
  ga: spáseitilt, spáseitilte, spáseitiltí
  hr: svemirska industrija, svemirski let
  hu: űrhajózás, űripar, űrrepülés
  it: volo spaziale, industria spaziale
  lt: kosmoso pramonė, skrydis į kosmosą
  lv: kosmosa nozare, kosmiskais lidojums
  mt: titjira spazjali
  nl: ruimtevaart
  pl: lot kosmiczny, przemysł kosmiczny, astronautyka
  pt: voo espacial, indústria espacial
  ro: zbor spațial
  sk: kozmonautika, kozmický priemysel, vesmírny let
  sl: vesoljska industrija, vesoljski polet
  sv: rymdfart, rymdindustri
  see: aviation, rocket, aerospace
  see bg: астронавт, космонавт
  see cs: kosmonaut, astronaut
  see el: αεροδιαστημική
  see es: lanzadera espacial
  see fr: Ariane, aéronautique
  see ga: aeraspás
  see hr: astronaut
  see it: ASI spazio
  see mt: ajruspazju
  see pl: astronauta, astronauci
  see pt: setor aeroespacial
  see ro: industrie aerospațială, aerospațial
  see sk: kozmonaut, astronaut
  see sl: astronavt

rocket:
  bg: ракета носител, ракети
  cs: nosná raketa, raketa
  da: rumraket
  de: Trägerrakete
  el: πύραυλος
  en: rockets, rocket launch, launch vehicle
  es: cohetes, cohete espacial
  et: kanderakett
  fi: kantoraketti
  fr: fusée, lanceur spatial
  ga: roicéad
  hr: raketa
  hu: hordozórakéta
  it: razzo
  lt: raketa nešėja
  lv: nesējraķete
  mt: rokit
  nl: draagraket
  pl: rakieta
  pt: foguetão, foguete
  ro: rachetă, rachetă spațială
  sk: raketa, rakiet
  sl: raketa
  sv: bärraket
  see: space industry, space

hydrogen vehicle:
  bg: водороден автомобил
  cs: vodíkové auto
  da: brintbil
  de: Wasserstoffauto, Brennstoffzellenfahrzeug
  el: όχημα υδρογόνου
  en: hydrogen vehicle, fuel cell vehicle
  es: vehículo de hidrógeno, coche de hidrógeno
  et: vesinikuauto
  fi: vetyauto
  fr: véhicule à hydrogène
  ga: feithicil hidrigine
  hr: vozilo na vodik
  hu: hidrogénautó
  it: veicolo a idrogeno
  lt: vandenilinis automobilis
  lv: ūdeņraža automobilis
  mt: vettura tal-idroġenu
  nl: waterstofauto
  pl: samochód wodorowy
  pt: veículo a hidrogénio
  ro: mașină cu hidrogen
  sk: vodíkové auto
  sl: vozilo na vodik
  sv: vätgasbil, bränslecellsfordon
  see: electric vehicle, petrol station, hydrogen infrastructure, hydrogen refuelling station
  broader: vehicle

hydrogen refuelling station:
  bg: водородна зарядна станция
  cs: vodíková stanice
  da: brinttankstation
  de: Wasserstofftankstelle
  el: σταθμός ανεφοδιασμού υδρογόνου
  en: hydrogen refuelling station
  es: hidrogenera
  et: vesinikutankla
  fi: vetytankkausasema
  fr: station hydrogène
  ga: stáisiún athbhreoslaithe hidrigine
  hr: punionica vodika
  hu: hidrogéntöltő állomás
  it: stazione di rifornimento idrogeno
  lt: vandenilio pildymo stotelė
  lv: ūdeņraža uzpildes stacija
  mt: stazzjon tal-idroġenu
  nl: waterstoftankstation
  pl: stacja tankowania wodoru
  pt: posto de hidrogénio
  ro: stație de hidrogen
  sk: vodíková čerpacia stanica
  sl: polnilnica za vodik
  sv: vätgasstation
  see: hydrogen vehicle, hydrogen infrastructure

electric bus:
  bg: електробус, електрически автобус
  cs: elektrobus
  da: elbus
  de: Elektrobus, E-Bus
  el: ηλεκτρικό λεωφορείο
  en: electric bus, e-bus
  es: autobús eléctrico
  et: elektribuss, elektribussi
  fi: sähköbussi
  fr: bus électrique
  ga: bus leictreach
  hr: električni autobus
  hu: elektromos busz
  it: autobus elettrico
  lt: elektrinis autobusas
  lv: elektriskais autobuss, elektrobuss
  mt: xarabank elettrika
  nl: elektrische bus
  pl: autobus elektryczny
  pt: autocarro elétrico
  ro: autobuz electric
  sk: elektrický autobus, elektrobus
  sl: električni avtobus
  sv: elbuss
  see: bus, electric vehicle
  broader: electric vehicle

bus lane:
  bg: бус лента
  cs: vyhrazený jízdní pruh, autobusový pruh
  da: busbane
  de: Busspur, Busfahrstreifen
  el: λεωφορειολωρίδα
  en: bus lane
  es: carril bus
  et: bussirada
  fi: bussikaista
  fr: voie réservée aux bus, couloir de bus, voie de bus
  ga: lána bus
  hr: žuta traka
  hu: buszsáv
  it: corsia preferenziale, corsia autobus
  lt: autobusų juosta
  lv: autobusu josla
  mt: korsija tal-karozzi tal-linja
  nl: busbaan, busstrook
  pl: buspas
  pt: faixa bus, corredor bus, faixa de autocarros
  ro: bandă de autobuz, bandă dedicată, benzi de autobuz, banda unică autobuze
  sk: vyhradený jazdný pruh, pruh pre autobusy
  sl: avtobusni pas
  sv: bussfil, busskörfält
  see: bus, road, traffic lane

rest area:
  bg: крайпътна отбивка
  cs: odpočívka, odpočívek
  da: rasteplads, rastepladser
  de: Raststätte, Rastplatz, Autohof
  el: χώρος ανάπαυσης αυτοκινητιστών, ΣΕΑ
  en: rest area, motorway services, service station, motorway service station
  es: área de descanso, área de servicio
  et: puhkekoht tee ääres
  fi: levähdysalue, taukopaikka
  fr: aire de repos, aire de service, aires d'autoroute
  ga: limistéar scíthe mótarbhealaigh
  hr: odmorište
  hu: autópálya-pihenő
  it: area di sosta, area di servizio, autogrill
  lt: poilsio aikštelė
  lv: atpūtas vieta pie ceļa
  mt: żona ta' mistrieħ
  nl: verzorgingsplaats, parkeerplaats snelweg
  pl: MOP, miejsce obsługi podróżnych
  pt: área de repouso, área de serviço, área de descanso
  ro: spațiu de odihnă, zonă de odihnă, parcare autostradă
  sk: odpočívadlo, odpočívadiel
  sl: počivališče
  sv: rastplats, rastplatser
  see: motorway, truck, parking, lorry parking, lay-by
  see da: vejkro, motorvejscafeteria
  see nl: wegrestaurant
  see sv: vägkrog

lorry parking:
  bg: паркинг за камиони
  cs: parkoviště pro kamiony
  da: lastbilparkering
  de: Lkw-Parkplatz, Lkw-Parkplätze
  el: στάθμευση φορτηγών
  en: truck parking, lorry parking
  es: aparcamiento de camiones
  et: veokiparkla
  fi: raskaan liikenteen pysäköinti
  fr: parking poids lourds
  ga: páirceáil leoraithe
  hr: parkiralište za kamione
  hu: kamionparkoló
  it: parcheggio camion, autoporto
  lt: sunkvežimių stovėjimo aikštelė
  lv: kravas auto stāvvieta
  mt: parkeġġ għat-trakkijiet
  nl: vrachtwagenparking, truckparking, vrachtwagenparkeerplaats
  pl: parking dla ciężarówek
  pt: parque de camiões
  ro: parcare de camioane, parcări pentru tiruri
  sk: parkovisko pre kamióny
  sl: parkirišče za tovornjake
  sv: lastbilsparkering
  see: rest area
  broader: parking

transport company:
  bg: транспортна фирма, превозвач
  cs: dopravce, dopravní podnik, dopravní firma
  da: vognmand, transportfirma, trafikselskab, vognmænd
  de: Verkehrsunternehmen, Transportunternehmen
  el: μεταφορέας, συγκοινωνιακός φορέας
  en: transport company, carrier, haulier, transport operator, haulage company, freight company
  es: empresa de transporte, transportista, operador de transporte, transportistas
  et: vedaja, transpordifirma, veoettevõte
  fi: kuljetusyritys, liikennöitsijä, kuljetusliike, kuljetusyrityksen
  fr: transporteur, entreprise de transport, opérateur de transport, transporteur routier
  ga: cuideachta iompair, iompróir, iompróirí, iompróra
  hr: prijevoznik, prijevozničko poduzeće, prijevoznici, prijevozničke tvrtke
  hu: fuvarozó, közlekedési vállalat, fuvarozó cég
  it: azienda di trasporti, autotrasportatore, ?vettore
  lt: vežėjas, transporto įmonė
  lv: pārvadātājs, transporta uzņēmums
  mt: trasportatur, kumpanija tat-trasport
  nl: vervoerder, transportbedrijf, vervoerbedrijf, transportbedrijven, vervoerbedrijven
  pl: przewoźnik, firma transportowa, przewoźnicy
  pt: transportador, empresa de transportes, transportadora, transportadoras
  ro: transportator, firmă de transport, operator de transport, transportatori
  sk: dopravca, dopravný podnik, prepravca, dopravcovia
  sl: prevoznik, prevozno podjetje
  sv: åkeri, trafikbolag, transportföretag, trafikoperatör
  see: transport, logistics, public transport, transport authority, freight forwarding
  see de: Busunternehmen

train ticket:
  bg: железопътен билет, билет за влак
  cs: vlaková jízdenka, jízdenka na vlak, vlakových jízdenek
  da: togbillet
  de: Bahnticket, Zugticket
  el: εισιτήριο τρένου
  en: train ticket, rail ticket, book a train
  es: billete de tren, comprar billete de tren, billete Renfe
  et: rongipilet, rongipileti
  fi: junalippu
  fr: billet de train, réserver un train, billet SNCF
  ga: ticéad traenach
  hr: karta za vlak, vozna karta vlak
  hu: vonatjegy
  it: biglietto del treno, prenotare treno
  lt: traukinio bilietas
  lv: vilciena biļete
  mt: biljett tal-ferrovija
  nl: treinticket
  pl: bilet kolejowy, bilet na pociąg, bilety PKP
  pt: bilhete de comboio, comprar bilhete de comboio, passagem de trem
  ro: bilet de tren, rezervare tren
  sk: vlakový lístok, lístok na vlak
  sl: vozovnica za vlak, karta za vlak
  sv: tågbiljett
  see: travel ticket, train, seat reservation
  broader: travel ticket
  see cs: místenek
  see el: κράτηση θέσης τρένου
  see fi: paikkavarauksen
  see fr: SNCF Connect
  see pl: miejscówek
  see ro: bilete CFR
  see sk: miesteniek
  see sv: sittplatsbiljett

sustainable mobility:
  bg: устойчива мобилност
  cs: udržitelná mobilita
  da: bæredygtig mobilitet, grøn mobilitet
  de: nachhaltige Mobilität, Verkehrswende
  el: βιώσιμη κινητικότητα, βιώσιμες μεταφορές
  en: sustainable mobility, green transport
  es: movilidad sostenible
  et: säästev liikuvus, kestlik liikuvus
  fi: kestävä liikkuminen, vähäpäästöinen liikenne
  fr: mobilité durable
  ga: soghluaisteacht inbhuanaithe
  hr: održiva mobilnost
  hu: fenntartható mobilitás
  it: mobilità sostenibile
  lt: darnus judumas, tvarus judumas
  lv: ilgtspējīga mobilitāte
  mt: mobbiltà sostenibbli
  nl: duurzame mobiliteit
  pl: zrównoważona mobilność, zrównoważony transport
  pt: mobilidade sustentável
  ro: mobilitate durabilă, mobilitate urbană durabilă
  sk: udržateľná mobilita
  sl: trajnostna mobilnost
  sv: hållbar mobilitet, hållbart resande
  see: mobility, bicycle, public transport, active travel, electric vehicle

active travel:
  bg: активна мобилност
  cs: aktivní mobilita
  da: aktiv transport
  de: aktive Mobilität
  el: ενεργή κινητικότητα
  en: active travel
  es: movilidad activa
  et: aktiivne liikumisviis
  fi: aktiivinen liikkuminen
  fr: mobilité douce, mobilité active
  ga: taisteal gníomhach
  hr: aktivna mobilnost
  hu: aktív közlekedés
  it: mobilità dolce, mobilità attiva
  lt: aktyvus judumas
  lv: aktīva pārvietošanās
  mt: mobbiltà attiva
  nl: actieve mobiliteit
  pl: aktywna mobilność
  pt: mobilidade suave
  ro: mobilitate activă
  sk: aktívna mobilita
  sl: aktivna mobilnost
  sv: aktiv mobilitet
  see: sustainable mobility, cycling
  broader: sustainable mobility

traffic sensor:
  bg: датчик за трафик
  cs: dopravní detektor
  da: trafiksensor
  de: Verkehrssensor
  el: αισθητήρας κυκλοφορίας
  en: traffic sensor
  es: sensor de tráfico
  et: liiklusandur
  fi: liikenneanturi
  fr: capteur de trafic
  ga: braiteoir tráchta
  hr: senzor prometa
  hu: forgalomérzékelő
  it: sensore di traffico
  lt: eismo jutiklis
  lv: satiksmes sensors
  mt: senser tat-traffiku
  nl: verkeerssensor
  pl: czujnik ruchu drogowego
  pt: sensor de tráfego
  ro: senzor de trafic
  sk: dopravný senzor
  sl: prometni senzor
  sv: trafiksensor, trafiksensorer
  see: traffic count, traffic management, traffic camera, induction loop, parking sensor, floating car data
  broader: sensor

traffic camera:
  bg: камера за трафик
  cs: dopravní kamera
  da: trafikkamera
  de: Verkehrskamera
  el: κάμερα κυκλοφορίας
  en: traffic camera, traffic webcam
  es: cámara de tráfico
  et: liikluskaamera
  fi: liikennekamera, kelikamera
  fr: caméra de trafic
  ga: ceamara tráchta
  hr: prometna kamera
  hu: forgalmi kamera
  it: telecamera traffico
  lt: eismo kamera
  lv: satiksmes kamera
  mt: kamera tat-traffiku
  nl: verkeerscamera
  pl: kamera drogowa
  pt: câmara de trânsito
  ro: cameră de trafic
  sk: dopravná kamera
  sl: prometna kamera
  sv: trafikkamera, vägkamera
  see: traffic sensor, webcam, induction loop
  broader: webcam

mobility data:
  bg: данни за мобилност, транспортни данни
  cs: dopravní data, data o mobilitě
  da: mobilitetsdata, trafikdata
  de: Mobilitätsdaten, Verkehrsdaten
  el: δεδομένα κινητικότητας, δεδομένα μεταφορών
  en: mobility data, transport data, traffic data
  es: datos de movilidad, datos de transporte
  et: liikuvusandmed, liiklusandmed
  fi: liikennetiedot, liikkumistieto, liikennedata, liikkumistiedon
  fr: données de mobilité, données de transport
  ga: sonraí soghluaisteachta, sonraí iompair
  hr: podaci o mobilnosti, prometni podaci
  hu: mobilitási adatok, közlekedési adatok
  it: dati di mobilità, dati sui trasporti
  lt: judumo duomenys, transporto duomenys
  lv: mobilitātes dati, transporta dati
  mt: data dwar il-mobbiltà, data tat-trasport
  nl: mobiliteitsdata, verkeersgegevens
  pl: dane o mobilności, dane transportowe
  pt: dados de mobilidade, dados de transportes
  ro: date de mobilitate, date de transport
  sk: dopravné údaje, údaje o mobilite
  sl: podatki o mobilnosti, prometni podatki
  sv: mobilitetsdata, trafikdata
  see: mobility, timetable, national access point, Mobilithek, traffic

national access point:
  bg: национална точка за достъп
  cs: národní přístupový bod
  da: nationalt adgangspunkt
  de: nationaler Zugangspunkt
  el: εθνικό σημείο πρόσβασης
  en: national access point
  es: punto de acceso nacional
  et: riiklik juurdepääsupunkt
  fi: kansallinen yhteyspiste
  fr: point d'accès national
  ga: pointe rochtana náisiúnta
  hr: nacionalna pristupna točka
  hu: nemzeti hozzáférési pont
  it: punto di accesso nazionale
  lt: nacionalinis prieigos punktas
  lv: valsts piekļuves punkts
  mt: punt ta' aċċess nazzjonali
  nl: nationaal toegangspunt
  pl: krajowy punkt dostępowy
  pt: ponto de acesso nacional
  ro: punct național de acces
  sk: národný prístupový bod
  sl: nacionalna točka dostopa
  sv: nationell åtkomstpunkt
  see: mobility data

Mobilithek:
  bg: Mobilithek
  cs: Mobilithek
  da: Mobilithek
  de: Mobilithek
  el: Mobilithek
  en: Mobilithek
  es: Mobilithek
  et: Mobilithek
  fi: Mobilithek
  fr: Mobilithek
  ga: Mobilithek
  hr: Mobilithek
  hu: Mobilithek
  it: Mobilithek
  lt: Mobilithek
  lv: Mobilithek
  mt: Mobilithek
  nl: Mobilithek
  pl: Mobilithek
  pt: Mobilithek
  ro: Mobilithek
  sk: Mobilithek
  sl: Mobilithek
  sv: Mobilithek
  see: mobility data, national access point
  broader: national access point

season ticket:
  bg: абонаментна карта, карта за градски транспорт, карта за транспорт, месечна карта, абонаментни карти
  cs: předplatní jízdenka, tramvajenka, lítačka, roční jízdenka, měsíční jízdenka, šalinkarta
  da: pendlerkort, månedskort, periodekort, årskort, buskort
  de: Monatskarte, Zeitkarte, Jahreskarte, Wochenkarte
  el: κάρτα απεριορίστων διαδρομών, μηνιαία κάρτα, μηνιαίο εισιτήριο, κάρτα διαρκείας
  en: season ticket, travel pass, bus pass, monthly pass, monthly ticket
  es: abono transporte, abono mensual de metro, bonobús, ?abono
  et: kuupilet, perioodipilet, kuupileti, perioodipileti
  fi: kausilippu, kuukausilippu, vuosilippu
  fr: abonnement de transport, abonnement bus, carte d'abonnement
  ga: ticéad míosúil taistil, cárta taistil
  hr: mjesečna karta, pokaz za javni prijevoz, pokaz, mjesečni pokaz, godišnji pokaz
  hu: bérlet, havibérlet, bérletek, éves bérlet
  it: abbonamento trasporti, abbonamento autobus, abbonamento treno, abbonamento metro
  lt: mėnesinis bilietas, terminuotas bilietas
  lv: mēnešbiļete, abonementa biļete, mēnešbiļešu
  mt: karta tat-trasport, biljett staġjonali
  nl: maandkaart, reisabonnement, ov-abonnement, jaarkaart, abonnement trein
  pl: bilet miesięczny, sieciówka, bilet okresowy, sieciówek
  pt: passe mensal, passe social, ?passe, passe de transportes
  ro: abonament de transport, abonament metrou, abonament STB, abonament lunar autobuz, abonament autobuz
  sk: predplatný cestovný lístok, električenka, mesačník, mesačný lístok, ročný lístok, električeniek
  sl: mesečna vozovnica, terminska vozovnica, mesečna karta, letna vozovnica
  sv: periodkort, månadskort, årskort, periodbiljett
  see: travel ticket, public transport, Deutschlandticket, fare zone, transport card
  broader: travel ticket
  see da: ungdomskort
  see de: Klimaticket
  see es: abono joven
  see fi: HSL-kortti
  see fr: Navigo, pass Navigo
  see hu: diákbérlet, országbérlet
  see lv: e-talons
  see mt: tallinja card
  see pt: passe sub23, Andante
  see sv: SL-kort

Deutschlandticket:
  bg: Deutschlandticket
  cs: Deutschlandticket
  da: Deutschlandticket
  de: Deutschlandticket
  el: Deutschlandticket
  en: Deutschlandticket
  es: Deutschlandticket
  et: Deutschlandticket
  fi: Deutschlandticket
  fr: Deutschlandticket
  ga: Deutschlandticket
  hr: Deutschlandticket
  hu: Deutschlandticket
  it: Deutschlandticket
  lt: Deutschlandticket
  lv: Deutschlandticket
  mt: Deutschlandticket
  nl: Deutschlandticket
  pl: Deutschlandticket
  pt: Deutschlandticket
  ro: Deutschlandticket
  sk: Deutschlandticket
  sl: Deutschlandticket
  sv: Deutschlandticket
  see: season ticket
  broader: season ticket

passenger rights:
  bg: права на пътниците, обезщетение за закъснял полет
  cs: práva cestujících, odškodnění za zpožděný let
  da: passagerrettigheder, rejsegaranti
  de: Fahrgastrechte, Fluggastrechte, Entschädigung bei Verspätung, Entschädigung Bahn
  el: δικαιώματα επιβατών, αποζημίωση καθυστέρησης πτήσης
  en: passenger rights, delay compensation, flight compensation, train refund
  es: derechos de los pasajeros, compensación por retraso, reclamar vuelo, indemnización por retraso
  et: reisijate õigused, hilinemise hüvitis
  fi: matkustajan oikeudet, viivästyskorvaus, korvaus myöhästymisestä, lennon korvaus, viivästyskorvauksen
  fr: droits des passagers, droits des voyageurs, indemnisation retard
  ga: cearta paisinéirí
  hr: prava putnika, naknada za kašnjenje leta
  hu: utasjogok, késési kártérítés, kártalanítás járatkésésért
  it: diritti dei passeggeri, rimborso per ritardo, rimborso treno, rimborso volo
  lt: keleivių teisės, kompensacija už skrydžio vėlavimą
  lv: pasažieru tiesības, kompensācija par kavēšanos
  mt: drittijiet tal-passiġġieri
  nl: passagiersrechten, reizigersrechten, compensatie bij vertraging
  pl: prawa pasażerów, odszkodowanie za opóźniony lot
  pt: direitos dos passageiros, indemnização por atraso, indemnização de voo
  ro: drepturile pasagerilor, despăgubire pentru întârziere, despăgubire zbor
  sk: práva cestujúcich, odškodnenie za meškanie letu
  sl: pravice potnikov, odškodnina za zamudo
  sv: passagerarrättigheter, förseningsersättning, ersättning vid försening
  see: passenger, delay, flight, flight delay, cancelled flight
  broader: consumer protection
  see es: devolución de billete
  see fr: remboursement billet
  see pt: reembolso de bilhete

air freight:
  bg: въздушни товарни превози, авиокарго
  cs: letecká nákladní doprava, letecké cargo
  da: luftfragt
  de: Luftfracht
  el: αεροπορικές εμπορευματικές μεταφορές, αεροπορικό φορτίο
  en: air freight, air cargo
  es: carga aérea, transporte aéreo de mercancías
  et: õhuvedu, lennukaubavedu, õhuveo, lennukaubaveo
  fi: lentorahti, lentorahdin
  fr: fret aérien
  ga: aerlasta, lasta aeir
  hr: zračni prijevoz tereta, zračni teret
  hu: légi áruszállítás, légi teherszállítás
  it: trasporto aereo merci, cargo aereo
  lt: oro kroviniai, krovinių vežimas oro transportu
  lv: gaisa kravu pārvadājumi, aviokravas
  mt: merkanzija bl-ajru
  nl: luchtvracht
  pl: lotniczy transport towarów, cargo lotnicze
  pt: carga aérea, transporte aéreo de mercadorias
  ro: transport aerian de marfă, cargo aerian
  sk: letecká nákladná doprava, letecké cargo
  sl: letalski tovor, zračni tovorni promet
  sv: flygfrakt
  see: freight transport, aviation, airport
  see de: Frachtflugzeug
  broader: freight transport

vehicle emissions:
  bg: емисии от превозни средства, изгорели газове
  cs: emise vozidel, výfuk
  da: bilers udledning, bilers CO2
  de: Fahrzeugemissionen
  el: εκπομπές οχημάτων
  en: vehicle emissions, exhaust emissions
  es: emisiones de vehículos, emisiones de coches
  et: sõidukite heitkogused
  fi: ajoneuvojen päästöt
  fr: émissions des véhicules, émissions voitures
  ga: astaíochtaí feithiclí
  hr: emisije vozila, ispušni plinovi
  hu: járműkibocsátás
  it: emissioni dei veicoli, emissioni auto
  lt: transporto priemonių tarša
  lv: transportlīdzekļu emisijas
  mt: emissjonijiet tal-vetturi
  nl: voertuigemissies, uitstoot auto
  pl: emisje pojazdów, spaliny
  pt: emissões dos veículos, emissões dos carros
  ro: emisii auto, emisii mașini
  sk: emisie vozidiel, výfuk
  sl: emisije vozil, izpuh
  sv: fordonsutsläpp, bilutsläpp
  see: car, low-emission zone, emission standard, fuel consumption, air quality, exhaust gas
  see de: Euro 6
  see el: κάρτα καυσαερίων
  see es: norma Euro 6
  see fr: malus écologique, Euro 6
  see it: Euro 6
  see pt: Euro 6
  see ro: Euro 6

fuel consumption:
  bg: разход на гориво, разход на кола
  cs: spotřeba paliva, spotřeba auta
  da: brændstofforbrug, benzinforbrug
  de: Kraftstoffverbrauch, Spritverbrauch
  el: κατανάλωση καυσίμου
  en: fuel consumption
  es: consumo de combustible, consumo del coche, consumo de carburantes
  et: kütusekulu
  fi: polttoaineenkulutus, polttoaineenkulutuksen
  fr: consommation de carburant
  ga: ídiú breosla
  hr: potrošnja goriva, potrošnja auta
  hu: üzemanyag-fogyasztás
  it: consumo di carburante
  lt: degalų sąnaudos
  lv: degvielas patēriņš
  mt: konsum tal-fjuwil
  nl: brandstofverbruik, benzineverbruik
  pl: zużycie paliwa, ?spalanie
  pt: consumo de combustível, consumo do carro
  ro: consum de combustibil, consum mașină
  sk: spotreba paliva, spotreba auta
  sl: poraba goriva, poraba avta
  sv: bränsleförbrukning, bensinförbrukning
  see: vehicle emissions, emission standard

parking occupancy:
  bg: свободни паркоместа, заетост на паркинги, свободни места за паркиране
  cs: volná parkovací místa, obsazenost parkovišť
  da: ledige p-pladser, parkeringsbelægning, ledige parkeringspladser
  de: freie Parkplätze, Parkhausbelegung, freier Parkplatz, freie Plätze in Parkhäusern, Belegung Parkhäuser, Parkplatzbelegung, freie Stellplätze
  el: ελεύθερες θέσεις στάθμευσης, πληρότητα πάρκινγκ, ελεύθερο πάρκινγκ
  en: parking occupancy, free parking spaces, parking availability, free parking spots, available parking, car park occupancy
  es: plazas de aparcamiento libres, ocupación de aparcamientos, ?plazas libres, parking libre, aparcamiento libre, ocupación de parkings
  et: vabad parkimiskohad, parklate täituvus
  fi: vapaat pysäköintipaikat, pysäköinnin käyttöaste, vapaa parkkipaikka
  fr: places de parking disponibles, occupation des parkings, places disponibles, parking libre, places libres
  ga: spásanna páirceála ar fáil
  hr: slobodna parkirna mjesta, popunjenost parkirališta
  hu: szabad parkolóhelyek, parkolók telítettsége, szabad parkoló
  it: parcheggi liberi, posti auto disponibili, occupazione parcheggi, ?posti liberi, posti auto liberi
  lt: laisvos parkavimo vietos, aikštelių užimtumas, laisvos stovėjimo vietos
  lv: brīvās stāvvietas, stāvvietu noslogojums
  mt: spazji tal-parkeġġ disponibbli, postijiet tal-parkeġġ battala
  nl: vrije parkeerplaatsen, parkeerbezetting, vrije parkeerplekken, bezetting parkeergarages, bezetting parking, parkeergarage bezetting
  pl: wolne miejsca parkingowe, zajętość parkingów
  pt: lugares de estacionamento livres, ocupação de parques, lugares livres, parque livre, lugares disponíveis
  ro: locuri de parcare libere, gradul de ocupare a parcărilor, parcare liberă, locuri libere
  sk: voľné parkovacie miesta, obsadenosť parkovísk
  sl: prosta parkirna mesta, zasedenost parkirišč
  sv: lediga parkeringsplatser, parkeringsbeläggning, lediga p-platser
  see: parking, traffic sensor, parking guidance, parking garage, real-time data
  broader: parking

abandoned vehicle:
  bg: изоставен автомобил
  cs: opuštěné vozidlo, opuštěných vozidel
  da: efterladt bil
  de: herrenloses Fahrzeug, zurückgelassenes Fahrzeug
  el: εγκαταλελειμμένο όχημα
  en: abandoned vehicle, abandoned car
  es: vehículo abandonado, coche abandonado
  et: hüljatud sõiduk
  fi: hylätty ajoneuvo
  fr: véhicule abandonné, voiture ventouse, voiture abandonnée
  ga: feithicil thréigthe
  hr: napušteno vozilo
  hu: elhagyott jármű
  it: veicolo abbandonato, auto abbandonata
  lt: paliktas automobilis
  lv: pamests transportlīdzeklis
  mt: vettura abbandunata
  nl: achtergelaten voertuig
  pl: porzucony pojazd
  pt: veículo abandonado, carro abandonado
  ro: vehicul abandonat, mașini abandonate
  sk: opustené vozidlo, opustených vozidiel
  sl: zapuščeno vozilo
  sv: övergivet fordon
  see: vehicle, vehicle towing, end-of-life vehicle, car scrapping, recycling, scrapyard
  see bg: паяк
  see da: fjernede biler
  see fi: ajoneuvon siirto
  see hr: pauk služba
  see it: carro attrezzi
  see ro: Rabla, remat
  see sl: pajek za avte
  broader: vehicle

end-of-life vehicle:
  bg: излязло от употреба превозно средство
  cs: autovrak, vrak
  da: skrotbil
  de: Schrottfahrzeug, Altauto, Altfahrzeug
  el: όχημα τέλους κύκλου ζωής
  en: end-of-life vehicle, scrap car
  es: vehículo fuera de uso, vehículos fuera de uso
  et: romusõiduk
  fi: romuajoneuvo
  fr: épave automobile, épave, véhicule hors d'usage, VHU
  ga: feithicil atá as feidhm
  hr: otpadno vozilo, olupina
  hu: roncsautó
  it: veicolo fuori uso, rottamazione auto, veicoli fuori uso
  lt: eksploatuoti netinkama transporto priemonė
  lv: nolietots transportlīdzeklis
  mt: vettura skrappjata
  nl: autowrak, sloopauto, afgedankte voertuigen
  pl: wrak samochodu, ?wrak, pojazdy wycofane z eksploatacji
  pt: veículo em fim de vida, abate de veículos
  ro: vehicul scos din uz, casare auto
  sk: vrak vozidla, vrak
  sl: izrabljeno vozilo
  sv: skrotbil
  see: abandoned vehicle, car scrapping, vehicle towing, scrapyard
  broader: vehicle
