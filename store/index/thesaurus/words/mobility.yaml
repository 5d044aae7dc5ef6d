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
  da: transport, transportmiddel, fragte, transportmidler
  de: Transport, Beförderung, Verkehrswesen, transportieren, Verkehrsmittel, Transportmittel
  el: μεταφορές, μεταφορά, μεταφορικός, συγκοινωνία, μεταφορικά μέσα
  en: transport, transportation, means of transport
  es: transporte, transportar, transportes, medios de transporte
  et: transport, vedu, transportimine, transporditeenus, veoteenus, transpordi, transporti
  fi: kuljetus, liikenneala, kuljettaa, kuljetukset, kulkuväline
  fr: transport, transports
  ga: iompar, iompair
  hr: prijevoz, transport, prevoziti, transportni
  hu: közlekedés, szállítás, szállítani, fuvarozás, közlekedési eszköz
  it: trasporto, trasporti, mezzi di trasporto
  lt: transportas, vežimas, transportavimas, pervežimas
  lv: transports, pārvadājumi, pārvadāšana
  mt: trasport, transport
  nl: vervoer, transport, transporteren, vervoermiddel
  pl: transport, przewóz, przewozić, transporcie
  pt: transporte, transportes, transportar, meios de transporte
  ro: transport, transporturi, transporta, mijloace de transport
  sk: doprava, preprava, dopravný, prepraviť, prepravný
  sl: prevoz, transport, prevažati, transportni
  sv: transport, transporter, transportera, transportmedel, frakta
  see: mobility, public transport, freight transport, traffic

public transport:
  bg: обществен транспорт, градски транспорт, градски автобус, ЦГМ
  cs: veřejná doprava, MHD, hromadná doprava, městská doprava, dopravní podnik města
  da: offentlig transport, kollektiv trafik, bus og tog, DSB, kollektiv transport, bustrafik
  de: öffentlicher Nahverkehr, ÖPNV, öffentlicher Verkehr, Nahverkehr, öffentliche Verkehrsmittel, Öffis, Busse und Bahnen, ÖV, Personennahverkehr
  el: δημόσιες συγκοινωνίες, μέσα μαζικής μεταφοράς, ΜΜΜ, συγκοινωνίες, ΟΑΣΑ, αστική συγκοινωνία, ΟΑΣΘ
  en: public transport, public transit, mass transit, local transport
  es: transporte público, transporte colectivo, EMT, transporte urbano
  et: ühistransport, ühissõidukid, bussiliiklus, ühistranspordi, ühistransporti
  fi: joukkoliikenne, julkinen liikenne, ?julkiset, HSL, bussit ja junat, julkiset kulkuvälineet, joukkoliikenteen
  fr: transport en commun, transports publics, TC, transport collectif, RATP, transports en commun
  ga: iompar poiblí, Bus Éireann, seirbhísí bus, TFI, cárta leap
  hr: javni prijevoz, gradski prijevoz, ZET, gradski autobus, javni promet, gradski promet
  hu: közösségi közlekedés, tömegközlekedés, BKK, MÁV, busz és vonat
  it: trasporto pubblico, TPL, mezzi pubblici, ATAC, ATM trasporti, trasporto pubblico locale
  lt: viešasis transportas, miesto transportas, maršrutinis taksi, Trafi
  lv: sabiedriskais transports, sabiedriskā transporta, Rīgas Satiksme, trolejbuss
  mt: trasport pubbliku, Malta Public Transport, linja, transport pubbliku
  nl: openbaar vervoer, OV, bus en trein, ov-reis, ?NS, De Lijn
  pl: transport publiczny, komunikacja miejska, transport zbiorowy, ?komunikacja, MPK, ZTM, komunikacja publiczna
  pt: transporte público, transportes coletivos
  ro: transport public, transport în comun, STB, transport local, mijloace de transport în comun
  sk: verejná doprava, MHD, hromadná doprava, mestská doprava, prímestská doprava
  sl: javni prevoz, javni potniški promet, mestni promet, LPP, javni promet, mestni avtobus
  sv: kollektivtrafik, lokaltrafik, buss och tåg, SL
  see: bus, train, tram, timetable

traffic:
  bg: трафик, пътно движение, движение по пътищата, движение, пътен трафик, трафици, движения
  cs: dopravní provoz, silniční provoz, ?provoz, doprava ve městě, provoz na silnici
  da: trafik, færdsel, trafikinfo
  de: Verkehr, Straßenverkehr, Verkehrslage
  el: κυκλοφορία, οδική κυκλοφορία, ?κίνηση, κυκλοφοριακός, κίνηση στους δρόμους
  en: traffic, road traffic, live traffic, traffic news, traffic information
  es: tráfico, ?tránsito, ?circulación, estado del tráfico, tráfico en directo
  et: liiklus, liiklusinfo
  fi: liikenne, tieliikenne, liikennetilanne, liikenteen, tieliikenteen, liikennetilanteen
  fr: circulation, circulation routière, trafic routier, ?trafic, trafic en direct
  ga: trácht, tráchta
  hr: promet, cestovni promet, promet na cestama, prometni, HAK
  hu: forgalom, közúti forgalom, forgalmi helyzet, közlekedési hírek
  it: traffico, circolazione stradale, ?viabilità, traffico stradale, traffico in tempo reale
  lt: eismas, kelių eismas
  lv: satiksme, ceļu satiksme
  mt: traffiku
  nl: verkeer, wegverkeer, verkeersinformatie, verkeersdrukte, verkeerssituatie
  pl: ruch drogowy, ruch uliczny, ruch na drogach, ruch samochodowy, ?ruch
  pt: tráfego, trânsito, ?circulação, trânsito em direto, estado do trânsito
  ro: trafic, trafic rutier, circulație rutieră, ?circulație, trafic în timp real
  sk: cestná premávka, dopravná premávka, ?premávka, doprava v meste
  sl: promet, cestni promet, promet na cestah, prometne informacije
  sv: trafik, vägtrafik, trafikläge, trafikläget, trafikanter
  see: traffic jam, traffic count, road, transport

traffic jam:
  bg: задръстване, тапа
  cs: dopravní zácpa, kolona, zácpa
  da: trafikprop, trængsel, bilkø, køer på motorvejen
  de: Stau, Verkehrsstau, Staus, Staumeldung, Stauinfo
  el: κυκλοφοριακή συμφόρηση, μποτιλιάρισμα, μποτιλιάρισμα δρόμοι, συμφόρηση
  en: traffic jam, congestion, congested roads, rush hour
  es: atasco, congestión de tráfico, ?retención, embotellamiento, caravana de coches
  et: liiklusummik, ummik
  fi: ruuhka, liikenneruuhka, ruuhkainen, ruuhkaisen
  fr: embouteillage, ?bouchon, congestion routière, ralentissements, heure de pointe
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
  see: traffic, travel time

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
  see: traffic, vehicle

traffic accident:
  bg: пътнотранспортно произшествие, ПТП, катастрофа, пътни инциденти, произшествие на пътя, удар с кола
  cs: dopravní nehoda, nehodovost, nehoda, bouračka, autonehoda, bouraček
  da: trafikulykke, færdselsuheld, ulykke, bilulykke, færdselsulykke
  de: Verkehrsunfall, Unfall, Unfallstelle, Autounfall, Verkehrsunfälle, Unfälle, Straßenverkehrsunfälle, Unfallatlas, Unfallorte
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
  pl: wypadek drogowy, kolizja drogowa, wypadek, wypadki drogowe, kolizja, wypadki, stłuczka, wypadków, zdarzenia drogowe
  pt: acidente de viação, acidente rodoviário, acidente de carro, ?acidente, acidente de trânsito
  ro: accident rutier, accident de circulație, accident de mașină, accident auto, accidente
  sk: dopravná nehoda, nehodovosť, nehoda, havária auta
  sl: prometna nesreča, nesreča na cesti, trk
  sv: trafikolycka, bilolycka, krock, olycka
  see: road safety, traffic

road safety:
  bg: пътна безопасност, безопасност на движението
  cs: bezpečnost silničního provozu, BESIP
  da: trafiksikkerhed, færdselssikkerhed
  de: Verkehrssicherheit
  el: οδική ασφάλεια
  en: road safety, traffic safety
  es: seguridad vial, DGT, seguridad en carretera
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
  see: traffic accident, speed limit, traffic

road:
  bg: път, улица, пътна мрежа, пътен, шосе, пътни
  cs: silnice, ulice, silniční síť, ?cesta, silniční
  da: vej, gade, vejnet, landevej, kørebane
  de: Straße, Straßennetz, Landstraße, Bundesstraße
  el: δρόμος, οδός, οδικό δίκτυο, οδικός, λεωφόρος
  en: road, street, road network, avenue, ?lane
  es: carretera, calle, red viaria, vial, ?camino, avenida, viario
  et: tee, tänav, teedevõrk, teedevõrgu
  fi: tie, katu, tieverkko, tiet, kadut, maantie, ajorata
  fr: route, rue, voirie, réseau routier, routier, routière, boulevard
  ga: bóthar, sráid, bóithre, sráideanna, sráide, bóthair
  hr: cesta, ulica, cestovna mreža, cestovni
  hu: út, utca, úthálózat, főút, országút, úthálózatok, főutak
  it: strada, rete stradale, ?via, stradale, vie e piazze, strade
  lt: kelias, gatvė, kelių tinklas, plentas
  lv: ceļš, iela, ceļu tīkls, šoseja
  mt: triq, toroq, roads
  nl: ?weg, straat, wegennet, rijweg, provinciale weg, wegen
  pl: droga, ulica, sieć drogowa, szosa, dróg, drogowy
  pt: estrada, rua, rede viária, ruas, rodoviário, avenida, ?via
  ro: drum, stradă, rețea rutieră, drumuri, străzi, rutier, șosea
  sk: ?cesta, ulica, cestná sieť, cestný
  sl: cesta, ulica, cestno omrežje, cestni
  sv: väg, gata, vägnät, gator och vägar, riksväg, landsväg, körbana
  see: motorway, traffic, road works

motorway:
  bg: магистрала, автомагистрала, Тракия магистрала, АМ
  cs: dálnice, dálniční
  da: motorvej, motortrafikvej
  de: Autobahn, Schnellstraße, Autobahnausfahrt
  el: αυτοκινητόδρομος, εθνική οδός, Αττική Οδός
  en: motorway, highway, expressway, freeway, bypass
  es: autopista, autovía, circunvalación
  et: kiirtee, maantee, magistraal, magistraali
  fi: moottoritie, valtatie, ohitustie, moottoriteiden, valtateiden
  fr: autoroute, voie rapide, autoroutier
  ga: mótarbhealach, mótarbhealaí
  hr: autocesta, HAC, brza cesta
  hu: autópálya, gyorsforgalmi út, autóút, sztráda, autóutak
  it: autostrada, superstrada, autostradale, tangenziale
  lt: automagistralė, greitkelis, magistralė, autostrada
  lv: automaģistrāle, autoceļš
  mt: awtostrada
  nl: snelweg, autosnelweg, autoweg, rijksweg, autostrade
  pl: autostrada, droga ekspresowa, ekspresówka, ekspresówek, obwodnica
  pt: autoestrada, via rápida, auto-estrada, rodovia, IC19
  ro: autostradă, drum expres, autostrăzi, drumuri expres, centură
  sk: diaľnica, rýchlostná cesta, diaľničný, rýchlostných ciest
  sl: avtocesta, hitra cesta, ?AC, avtocestni, DARS
  sv: motorväg, motorvägsavfart
  see: road, toll

road works:
  bg: пътни ремонти, ремонт на пътя, затворен път, ремонт на улица, затворена улица
  cs: uzavírka, práce na silnici, dopravní omezení, oprava silnice, uzavírky silnic, objížďka, uzavírek
  da: vejarbejde, vejspærring, omkørsel, lukket vej
  de: Baustelle, Straßenbauarbeiten, Straßensperrung, Straßenarbeiten, Umleitung, ?gesperrt, Straßenbaustelle
  el: οδικά έργα, έργα οδοποιίας, έργα στον δρόμο, κυκλοφοριακές ρυθμίσεις
  en: road works, road closure, road construction, roadworks, road closed, closed roads, ?diversion
  es: obras viales, corte de calle, obras en la vía pública, obras en la carretera, calle cortada, cortes de tráfico, obras en la calle
  et: teetööd, teeremont, tee remont, tänavaremont, liikluspiirang, teeremondi, tänavaremondi
  fi: tietyö, katutyö, kiertotie, tie suljettu, kiertoteiden
  fr: travaux routiers, chantier routier, travaux de voirie, travaux sur la route, déviation, rue barrée, route fermée
  ga: oibreacha bóthair
  hr: radovi na cesti, zatvorena cesta, regulacija prometa, prometovanje regulirano
  hu: útépítés, útlezárás, útfelújítás, terelés, lezárt út
  it: lavori stradali, cantiere stradale, chiusura strada, strada chiusa, ?lavori in corso, ?deviazione, cantieri stradali
  lt: kelio darbai, kelio remontas, eismo ribojimas, gatvės remontas
  lv: ceļa remonts, ceļu būvdarbi, ielas remonts, satiksmes ierobežojumi
  mt: xogħlijiet fit-toroq, toroq magħluqa, road works
  nl: wegwerkzaamheden, wegwerken, wegafsluiting, ?werkzaamheden, wegomleiding, afgesloten weg, wegenwerken, werven openbaar domein, werk in uitvoering
  pl: roboty drogowe, remont drogi, roboty na drodze, zamknięta ulica
  pt: obras na estrada, obras na via pública, obras na rua, rua cortada, estrada cortada, trânsito condicionado, cortes de trânsito
  ro: lucrări rutiere, lucrări de drumuri, lucrări pe stradă, stradă închisă, drum închis, străzi închise, lucrări la drum
  sk: práce na ceste, uzávierka cesty, oprava cesty, obchádzka, obchádzok
  sl: delo na cesti, zapora ceste
  sv: vägarbete, gatuarbete, avstängd väg, omledning, vägavstängning
  see: road, traffic jam

parking:
  bg: паркиране, паркинг, паркомясто, паркирам, гараж, места за паркиране, паркоместа
  cs: parkování, parkoviště, parkovací místo, parkovat, garáž, parkoviště v centru, parkovací
  da: parkering, parkeringsplads, p-plads, parkeringspladser, p-hus, parkeringshus, garage
  de: Parken, Parkplatz, Parkhaus, Stellplatz, Tiefgarage, Garage
  el: στάθμευση, πάρκινγκ, χώρος στάθμευσης, παρκάρισμα, παρκάρω, parking, θέση πάρκινγκ
  en: parking, car park, parking space, parking lot, park car, parking garage, where to park
  es: aparcamiento, estacionamiento, párking, garaje, plaza de garaje
  et: parkimine, parkla, parkimiskoht, parkimismaja, parkima, parkimisplats
  fi: pysäköinti, parkkipaikka, pysäköintialue, parkki, parkkihalli, pysäköidä, pysäköintihalli, pysäköintipaikat, parkkipaikat
  fr: stationnement, parking, place de stationnement, places de parking, ?garage, se garer
  ga: páirceáil, carrchlós, carrchlósanna, páirceála, áiteanna páirceála
  hr: parkiranje, parkiralište, parkirno mjesto, parking, parkirati, garaža
  hu: parkolás, parkoló, parkolóhely, parkolni, parkolóház, garázs
  it: parcheggio, sosta, posto auto, garage, posteggio
  lt: automobilių stovėjimas, stovėjimo aikštelė, parkavimas, aikštelė automobiliams, automobilių stovėjimo aikštelė, stovėjimo vietos, stovėjimo vieta
  lv: autostāvvieta, stāvvieta, autostāvvietas, novietot auto, parkings, parkot
  mt: parkeġġ, ipparkjar, parking, car park, fejn nipparkja, postijiet tal-parkeġġ
  nl: parkeren, parkeerplaats, parkeergarage, parking, parkeerplaatsen, parkeerplek, garage
  pl: parkowanie, parking, miejsce parkingowe, parkować, miejsce postojowe, garaż
  pt: estacionamento, parque de estacionamento, lugar de estacionamento, garagem, EMEL, garagens
  ro: parcare, loc de parcare, parcări, parchez, locuri de parcare, garaj, parcare cu plată
  sk: parkovanie, parkovisko, parkovacie miesto, parkovať, garáž, parkovací
  sl: parkiranje, parkirišče, parkirno mesto, parkirati, garaža, parkirni, garažna hiša
  sv: parkering, parkeringsplats, p-hus, parkera, parkeringsplatser, garage, parkeringshus
  see: traffic, car

car:
  bg: кола, автомобил, лек автомобил, автомобилен, автомобилни
  cs: auto, automobil, osobní vůz, osobák, vůz
  da: bil, personbil
  de: Auto, Pkw, Personenkraftwagen, Autos, PKWs, ?Wagen
  el: αυτοκίνητο, αμάξι, ΙΧ
  en: car, automobile, passenger car, ?auto, new car
  es: coche, automóvil, ?auto, ?carro, ?turismos
  et: auto, sõiduauto
  fi: auto, henkilöauto, kaara
  fr: voiture, automobile, voiture particulière, auto, bagnole
  ga: carr, gluaisteán, carranna, gluaisteáin, cairr
  hr: automobil, auto, osobno vozilo, osobni automobil
  hu: autó, személygépkocsi, gépkocsi, kocsi, személyautó
  it: auto, automobile, autovettura, vettura, auto nuova, ?macchina
  lt: automobilis, lengvasis automobilis, mašina, auto
  lv: automašīna, vieglais automobilis, auto, automobilis
  mt: karozza, car
  nl: auto, personenauto, auto's, ?wagen, personenwagen
  pl: samochód, auto, samochód osobowy, osobówka, osobówek, samochodów
  pt: carro, automóvel, automóveis, viatura ligeira, carro novo
  ro: mașină, automobil, autoturism, automobile, ?auto
  sk: auto, automobil, osobné vozidlo, osobák, osobných vozidiel
  sl: avto, avtomobil, osebno vozilo, osebni avto
  sv: bil, personbil
  see: vehicle, car sharing, electric vehicle

vehicle:
  bg: превозно средство, моторно превозно средство, МПС
  cs: vozidlo, motorové vozidlo, vozidel, motorových vozidel
  da: køretøj, motorkøretøj
  de: Fahrzeug, Kraftfahrzeug, Kfz
  el: όχημα, οχήματα
  en: vehicle, motor vehicle, ?van
  es: vehículo, furgoneta
  et: sõiduk, mootorsõiduk
  fi: ajoneuvo, kulkuneuvo
  fr: véhicule, ?utilitaire
  ga: feithicil, feithiclí
  hr: vozilo, motorno vozilo
  hu: jármű, gépjármű, járművek, gépjárművek
  it: veicolo, autoveicolo, ?mezzo, furgone
  lt: transporto priemonė
  lv: transportlīdzeklis
  mt: vettura, vetturi
  nl: voertuig, motorvoertuig
  pl: pojazd, pojazd silnikowy, furgonetka
  pt: veículo, viatura, carrinha
  ro: vehicul, autovehicul, vehicule, autovehicule, autoutilitară, dubă
  sk: vozidlo, motorové vozidlo, vozidiel, motorových vozidiel
  sl: vozilo, motorno vozilo
  sv: fordon, motorfordon, fordonet, fordonsslag
  see: car, truck, vehicle registration

vehicle registration:
  bg: регистрация на превозни средства, регистрационен номер, номер на кола, регистрация на кола, талон на кола, КАТ
  cs: registrace vozidel, registr vozidel, SPZ, značka auta, přepis auta, přihlášení vozidla, RZ
  da: indregistrering af køretøjer, nummerplade, motorregister, registreringsattest, omregistrering, indregistrere bil, motorregistre
  de: Kfz-Zulassung, Fahrzeugzulassung, ?Kennzeichen, Nummernschild, Auto anmelden, Zulassungsstelle, Fahrzeugschein
  el: άδεια κυκλοφορίας, ταξινόμηση οχημάτων, πινακίδα κυκλοφορίας, πινακίδες αυτοκινήτου, πινακίδες, μεταβίβαση οχήματος
  en: vehicle registration, number plate, licence plate, register a car, registration plate, license plate, log book
  es: matriculación de vehículos, matrícula de vehículo, matrículas de coche, permiso de circulación, transferencia de vehículo
  et: sõiduki registreerimine, liiklusregister, numbrimärk, numbrimärgid, auto registreerimine, transpordiamet, ARK
  fi: ajoneuvorekisteri, rekisterikilpi, ajoneuvon rekisteröinti, rekisterinumero, rekisteröidä auto, Traficomin rekisteri, rekisterikilven
  fr: immatriculation, carte grise, plaque d'immatriculation, certificat d'immatriculation
  ga: clárú feithiclí, uimhirphláta, cáin mhótair, clárú cairr
  hr: registracija vozila, registarska oznaka, registracija auta, prometna dozvola, tehnički i registracija, registarske tablice
  hu: gépjármű-nyilvántartás, rendszám, forgalmi engedély, rendszámok, autó átírása, ?forgalmi, rendszámtábla
  it: immatricolazione, targa, registro automobilistico, libretto di circolazione, ?PRA, passaggio di proprietà
  lt: transporto priemonių registracija, valstybinis numeris, automobilio registracija, Regitra, automobilio numeriai
  lv: transportlīdzekļu reģistrācija, numura zīme, auto reģistrācija, CSDD, auto numuri
  mt: reġistrazzjoni ta' vetturi, pjanċa tar-reġistrazzjoni, liċenzja tal-karozza, Transport Malta, trasferiment ta' vettura, number plate
  nl: kentekenregistratie, kenteken, voertuigregistratie, nummerplaat, RDW, kentekenbewijs, auto op naam
  pl: rejestracja pojazdów, tablica rejestracyjna, CEPiK, przerejestrowanie, dowód rejestracyjny, rejestracja samochodu
  pt: matrícula automóvel, registo automóvel, registo de veículos, livrete, documento único automóvel, transferência de propriedade, matrícula do carro
  ro: înmatriculare vehicule, număr de înmatriculare, înmatriculare auto, înmatriculări, certificat de înmatriculare, ?talon, numere de înmatriculare
  sk: evidencia vozidiel, registrácia vozidiel, EČV, ŠPZ, prepis auta, prihlásenie vozidla, technický preukaz
  sl: registracija vozil, registrska tablica, registracija avta, prometno dovoljenje, podaljšanje registracije
  sv: fordonsregister, registreringsskylt, fordonsregistrering, bilregister, regnummer, nummerplåt, Transportstyrelsen
  see: vehicle, driving licence

driving licence:
  bg: шофьорска книжка, свидетелство за управление, книжка за кола
  cs: řidičský průkaz, řidičák
  da: kørekort, forny kørekort
  de: Führerschein, Fahrerlaubnis, Lenkerberechtigung
  el: άδεια οδήγησης, δίπλωμα οδήγησης, δίπλωμα
  en: driving licence, driver's license, driver's licence, driving license, driver license, driving permit, renew driving licence
  es: permiso de conducir, carné de conducir, carnet de conducir, licencia de conducir, carnet de coche, puntos del carnet, renovar carnet, carnets de conducir, carnés de conducir
  et: juhiluba, juhtimisõigus, juhiload, juhtimisõigused
  fi: ajokortti, ajokortin uusiminen, kortin uusinta
  fr: permis de conduire, permis B, points du permis
  ga: ceadúnas tiomána, ceadúnais tiomána, triail teoirice
  hr: vozačka dozvola, vozačka
  hu: jogosítvány, vezetői engedély, jogsi, jogosítványcsere, jogosítványcserék
  it: patente di guida, ?patente, rinnovo patente, punti patente
  lt: vairuotojo pažymėjimas, vairuotojo teisės, teisės vairuoti, vairuotojo pažymėjimo keitimas
  lv: autovadītāja apliecība, vadītāja apliecība, tiesības vadīt auto, vadītāja apliecības maiņa, autovadītāja tiesības
  mt: liċenzja tas-sewqan, driving licence
  nl: rijbewijs, rijbewijzen, rijbewijs verlengen
  pl: prawo jazdy, prawko, prawek
  pt: carta de condução, renovar carta, carteira de motorista, CNH, pontos da carta
  ro: permis de conducere, carnet de conducere, permis auto, permise de conducere, carnet de șofer, schimbare permis, puncte penalizare
  sk: vodičský preukaz, vodičák
  sl: vozniško dovoljenje, vozniška
  sv: körkort, körkortet, körkortstillstånd, förnya körkort
  see: vehicle registration, vehicle

bus:
  bg: автобус, автобусен, рейс, тролей, автобусни
  cs: autobus, trolejbus, autobusový
  da: bus, rutebil, bybus, fjernbus
  de: Bus, Omnibus, Linienbus, Busse, Reisebus, Busverbindung
  el: λεωφορείο, πούλμαν
  en: bus, coach, buses, minibus
  es: autobús, autocar, buses, autocares, guagua, guaguas
  et: buss, bussid, liinibuss, kaugbuss, liinibussi, kaugbussi
  fi: bussi, linja-auto, onnikka, kaukobussi
  fr: bus, autobus, autocar, ?cars, autobus urbain
  ga: bus, busanna
  hr: autobus, autobusni, bus
  hu: busz, autóbusz, buszjárat, távolsági busz, Volán
  it: autobus, pullman, bus, ?corriera, pullmann, bus urbani
  lt: autobusas, mikroautobusas, troleibusas
  lv: autobuss, mikroautobuss, busiņš
  mt: xarabank, karozza tal-linja, bus, xarabanks, minibus, coach
  nl: bus, touringcar, bussen, autobus, lijnbus
  pl: autobus, autokar, busy
  pt: autocarro, ônibus, camioneta, bus, machimbombo
  ro: autobuz, autocar, autocare, microbuz, maxitaxi
  sk: autobus, autobusový, trolejbus
  sl: avtobus, avtobusni
  sv: buss, lokalbuss, långfärdsbuss
  see: public transport, bus stop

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
  ga: tram, ?Luas
  hr: tramvaj, tramvajski
  hu: villamos, villamosmegálló
  it: tram, tranvia
  lt: tramvajus
  lv: tramvajs
  mt: tramm, tram
  nl: tram, lightrail, sneltram, tramhalte
  pl: tramwaj
  pt: elétrico, metro ligeiro, elétricos, bonde, VLT
  ro: tramvai, tramvaie
  sk: električka, električkový, električiek
  sl: tramvaj
  sv: spårvagn, spårväg, spårvagnshållplats
  see: public transport, metro

metro:
  bg: метро, метрополитен, метрополитни
  cs: metro, podzemní dráha
  da: metro, metrostation, undergrundsbane
  de: U-Bahn, Metro, S-Bahn
  el: μετρό, Μετρό Αθήνας, υπόγειος σιδηρόδρομος
  en: metro, subway, underground railway, ?underground, ?tube, metro station, subway station
  es: metro, ?suburbano, estación de metro, línea de metro
  et: metroo
  fi: metro, metroasema, metrolinja
  fr: métro, ?métropolitain, station de métro, RER
  ga: meitreo
  hr: podzemna željeznica, metro
  hu: metró, metróállomás, földalatti, HÉV
  it: ?metropolitana, ?metro, linea metro
  lt: metro
  lv: metro
  mt: metro
  nl: metro, metrostation
  pl: metro
  pt: metropolitano, metrô, estação de metro, linha de metro
  ro: metrou, metroul, stație de metrou, Metrorex
  sk: metro
  sl: podzemna železnica, metro
  sv: tunnelbana, tunnelbanestation, T-bana
  see: public transport, tram

train:
  bg: влак, БДЖ
  cs: vlak, České dráhy, vlakový
  da: tog, S-tog, regionaltog, togrejse
  de: Zug, Eisenbahnzug, Regionalbahn, Züge
  el: τρένο, αμαξοστοιχία, τραίνο, Hellenic Train, προαστιακός
  en: train, rail travel, train travel
  es: tren, Renfe, trenes
  et: rong, Elron, rongiliiklus, reisirong
  fi: juna, lähijuna, junamatka
  fr: train, TER, SNCF, Transilien
  ga: traein, traenacha, traenach, DART
  hr: vlak, HŽ
  hu: vonat, vonatok, vonatozni, InterCity, személyvonat, személyvonatok
  it: treno, Trenitalia, treno regionale, ?Italo
  lt: traukinys, LTG Link
  lv: vilciens, Vivi, elektrovilciens
  mt: ferrovija, tren, trens
  nl: trein, ?sprinter, intercity
  pl: pociąg, PKP, Intercity
  pt: comboio, trem, CP comboios, comboio urbano, trens
  ro: tren, trenuri, CFR, CFR Călători
  sk: vlak, vlakový, ZSSK
  sl: vlak, vlakovni, SŽ
  sv: tåg, pendeltåg, tågtrafik, tåget, SJ, tågresa
  see: railway, railway station, public transport

railway:
  bg: железница, железопътен транспорт, жп линия, железопътен, релси, жп, железопътни
  cs: železnice, dráha, železniční trať, železniční, tratě, koleje železniční
  da: jernbane, bane, skinner, togbane, Banedanmark
  de: Eisenbahn, ?Bahn, Schienenverkehr, Bahnstrecke, Gleis, Deutsche Bahn, ÖBB
  el: σιδηρόδρομος, σιδηροδρομικό δίκτυο, σιδηροδρομικός, ΟΣΕ, σιδηροτροχιές
  en: railway, rail, railroad, rail transport, train line, train tracks, railway line
  es: ferrocarril, red ferroviaria, vía férrea, ferroviario, vías del tren, Adif
  et: raudtee, Rail Baltic, rööbas
  fi: rautatie, raideliikenne, ?rata, raide, ?radat, rautateiden, raideliikenteen
  fr: chemin de fer, ferroviaire, voie ferrée, rail
  ga: iarnród, iarnróid
  hr: željeznica, željeznička pruga, željeznički, pruga
  hu: vasút, vasútvonal, vasutak
  it: ferrovia, ferroviario, rete ferroviaria, ?binari
  lt: geležinkelis, Rail Baltica
  lv: dzelzceļš, Rail Baltica, sliedes, sliežu
  mt: linja tal-ferrovija, ferroviarju
  nl: spoorweg, spoorlijn, spoorvervoer, ?spoor, spoorwegnet, ProRail, NMBS
  pl: kolej, linia kolejowa, kolejnictwo, kolejowy, kolei, tory
  pt: ferrovia, caminho de ferro, ferroviário, linha férrea, ferroviária, linha de comboio
  ro: cale ferată, feroviar, căi ferate, șine, linie de tren
  sk: železnica, železničná trať, železničný, trate, ŽSR
  sl: železnica, železniška proga, železniški, proge
  sv: järnväg, spårtrafik, räls, järnvägsspår, tågspår
  see: train, railway station

railway station:
  bg: гара, железопътна гара, централна гара, жп гара
  cs: nádraží, železniční stanice, nádražní, vlakové nádraží, hlavák
  da: banegård, togstation, ?station, perron, hovedbanegård
  de: Bahnhof, Hauptbahnhof, Bahnsteig, Bahnhöfe, Bahnstation
  el: σιδηροδρομικός σταθμός, σταθμός τρένου, σταθμός Λαρίσης
  en: railway station, train station, ?stations
  es: estación de tren, estación ferroviaria, apeadero
  et: raudteejaam, rongijaam, jaam
  fi: rautatieasema, juna-asema, päärautatieasema, ?asema, ?laituri
  fr: gare, gare ferroviaire, gare SNCF, gares
  ga: stáisiún traenach, stáisiúin traenach, Stáisiún Heuston
  hr: željeznički kolodvor, kolodvor, željeznička postaja
  hu: vasútállomás, pályaudvar, ?állomás
  it: stazione ferroviaria, stazione dei treni, ?stazione
  lt: geležinkelio stotis, stotis, stočių
  lv: dzelzceļa stacija, stacija
  mt: stazzjon tal-ferrovija
  nl: treinstation, spoorwegstation, ?station, perron
  pl: dworzec kolejowy, stacja kolejowa, dworzec, dworce, ?stacja, dworce kolejowe, stacje kolejowe, dworców
  pt: estação ferroviária, estação de comboios, estações de comboio, estação de trem, gare
  ro: ?gară, stație de cale ferată, gara de nord, stații de tren
  sk: železničná stanica, vlaková stanica, hlavná stanica
  sl: železniška postaja, vlakovna postaja
  sv: järnvägsstation, tågstation, ?station, centralstation, perrong
  see: railway, train, bus stop

bus stop:
  bg: спирка, автобусна спирка
  cs: zastávka, zastávek, zastávka autobusu
  da: stoppested, busstoppested, busstop, læskur
  de: Haltestelle, Bushaltestelle, ?Station
  el: στάση λεωφορείου, στάση
  en: bus stop, tram stop, transit stop
  es: parada de autobús, parada, ?paradas, parada de bus, paradas de guagua, paradas de bus
  et: peatus, bussipeatus, peatused, bussipeatused
  fi: pysäkki, bussipysäkki, katos, pysäkin, bussipysäkin
  fr: arrêt de bus, point d'arrêt, abri de bus
  ga: stad bus, stadanna bus
  hr: stajalište, autobusna stanica, ?stanica, autobusna postaja
  hu: megálló, buszmegálló, megállóhely
  it: fermata, fermata autobus, fermata del bus, fermate, paline
  lt: stotelė, autobusų stotelė
  lv: pietura, autobusa pietura
  mt: stejġ tal-karozza tal-linja, waqfa tal-karozza tal-linja, stejġ, bus stop, waqfiet
  nl: halte, bushalte, bushaltes, haltes, tramhaltes
  pl: przystanek, przystanek autobusowy, przystanki, przystanków, przystanki autobusowe
  pt: paragem, paragem de autocarro, paragens, paragens de autocarro, ponto de ônibus, parada de ônibus
  ro: stație de autobuz, stație de tramvai, ?stație
  sk: zastávka, autobusová zastávka, zastávok, autobusových zastávok
  sl: postajališče, avtobusna postaja, ?postaja
  sv: hållplats, busshållplats, busshållplatser, hållplatser, busskur
  see: bus, public transport, timetable

timetable:
  bg: разписание, разписания, разписание на автобусите, разписание на влаковете, ?часове
  cs: jízdní řád, odjezdy, IDOS
  da: køreplan, afgange, afgangstider, bustider, GTFS
  de: Fahrplan, Abfahrtszeiten, Abfahrten, GTFS, Fahrpläne, Fahrplandaten, Busfahrplan, Busfahrpläne
  el: δρομολόγιο, δρομολόγια, ώρες δρομολογίων, GTFS, δρομολόγια λεωφορείων
  en: timetable, departures, GTFS, bus times, train times, bus timetable, train timetable
  es: horario de transporte, horarios de autobuses, horarios de trenes, horarios de bus, GTFS
  et: sõiduplaan, bussiajad, GTFS
  fi: aikataulu, lähtöajat, bussiaikataulu, GTFS
  fr: horaires de transport, fiche horaire, horaires de bus, horaires de train, GTFS
  ga: clár ama, amchlár, amchláir, am an bhus
  hr: vozni red, polasci, raspored autobusa
  hu: menetrend, menetrendek, indulási idő, indulások, GTFS, buszmenetrend
  it: orario ferroviario, orari autobus, orari dei treni, orari bus, ?orari, GTFS
  lt: tvarkaraštis, tvarkaraščiai, stops.lt, GTFS
  lv: kustības saraksts, saraksts autobusiem, autobusu saraksts, autobusu laiki, GTFS
  mt: skeda tal-ħinijiet, orarju tat-trasport, ħinijiet tal-karozzi, bus timetable, rotot u ħinijiet, skeda tal-karozzi
  nl: dienstregeling, vertrektijden, uurregeling, GTFS
  pl: rozkład jazdy, rozkład jazdy autobusów, ?rozkład, odjazdy
  pt: horários de transportes, horário dos comboios, horários de autocarros, GTFS
  ro: orar de transport, mersul trenurilor, orar autobuze, program autobuze, orar trenuri, GTFS, program trenuri
  sk: cestovný poriadok, cestovné poriadky, odchody
  sl: vozni red, odhodi avtobusov, odhodi
  sv: tidtabell, avgångar, avgångstider, busstider, GTFS, tågtider, busstider
  see: public transport, delay, bus stop

delay:
  bg: закъснение, закъснения, закъснява
  cs: zpoždění, zpoždění vlaku
  da: forsinkelse, forsinkede tog
  de: Verspätung, Pünktlichkeit, verspätet, Zugverspätung
  el: καθυστέρηση
  en: delay, punctuality, late train
  es: retraso, puntualidad, tren con retraso
  et: hilinemine, hilinemised, hilineb
  fi: myöhästyminen, täsmällisyys, myöhässä, viivästys, juna myöhässä, myöhästymisen, täsmällisyyden
  fr: retard, ponctualité, train en retard
  ga: moill, poncúlacht, moilleanna, mall
  hr: kašnjenje, kasniti
  hu: késés, késik
  it: ritardo, puntualità, treno in ritardo
  lt: vėlavimas, vėluoja
  lv: kavēšanās, kavējas, kavējums
  mt: dewmien, tard, ittardja
  nl: vertraging, stiptheid, te laat, vertraagd
  pl: opóźnienie, punktualność, opóźniony, spóźnienie
  pt: atraso, pontualidade, comboio atrasado
  ro: întârziere, punctualitate, tren întârziat, întârzie
  sk: meškanie, meškať, oneskorenie
  sl: zamuda, zamujati
  sv: försening, punktlighet, försenad, försenat tåg
  see: timetable, train

travel ticket:
  bg: билет, превозен билет, билетче, автобусен билет, билет за автобус
  cs: jízdenka, jízdné, lístek na autobus, jízdenek, lístek, lístku
  da: billet, rejsekort, billetter, billetpris, busbillet, enkeltbillet
  de: Fahrkarte, Fahrschein, ?Ticket, Fahrpreis, Einzelfahrkarte
  el: εισιτήριο, κόμιστρο, εισιτήρια συγκοινωνιών, ATH.ENA card
  en: travel ticket, ticket, ticketing, fare, bus ticket, metro ticket
  es: billete, tarifa de transporte, tique de transporte, billete de autobús, billete de metro
  et: sõidupilet, pilet, piletihind, bussipilet, ühiskaart, sõidupiletid, piletihinna
  fi: matkalippu, ?lippu, bussilippu, kertalippu
  fr: titre de transport, ?billet, billettique, tickets de métro, ticket de bus
  ga: ticéad taistil, táille taistil, táillí taistil, ticéad bus
  hr: vozna karta, prijevozna karta, karta za autobus, autobusna karta
  hu: menetjegy, jegy, buszjegy, jegyár
  it: biglietto, titolo di viaggio, bigliettazione, biglietto autobus, biglietti metro
  lt: ?bilietas, važiavimo bilietas, bilietų kainos, autobuso bilietas, e. bilietas
  lv: ?biļete, braukšanas biļete, biļešu cenas, autobusa biļete, braukšanas maksa, ?biļešu, braukšanas biļešu
  mt: ?biljett, biljetti tat-trasport, nol tal-linja
  nl: vervoerbewijs, treinkaartje, ?ticket, vervoersbewijs, treinkaartjes, buskaartje, enkele reis
  pl: ?bilety, bilet autobusowy, kasownik, bilet na autobus
  pt: bilhete, bilhética, título de transporte, bilhete de autocarro, bilhete de metro, passagem, passagens
  ro: bilet, bilet de călătorie, bilet de autobuz, bilet de metrou, titlu de călătorie
  sk: cestovný lístok, cestovné, lístok, lístok na autobus, lístky
  sl: vozovnica, karta za avtobus, avtobusna karta, Urbana
  sv: biljett, färdbiljett, biljettpris, bussbiljett, enkelbiljett
  see: public transport, passenger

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
  see: public transport, travel ticket

bicycle:
  bg: велосипед, колело, велосипеден, колоездене, колоездач, велосипедист, велосипедни
  cs: ?kola, jízdní kolo, cyklistika, cyklista, bicykl, cyklo
  da: cykel, cykling, cykle, cyklist, cykeltrafik
  de: Fahrrad, ?Rad, Radverkehr, radfahren, Velo, Bike, Fahrräder
  el: ποδήλατο, ποδηλασία, ποδηλατικός
  en: bicycle, bike, cycling, cyclist
  es: bicicleta, ciclismo, bici, bicis, ciclista
  et: jalgratas, rattasõit, rattad, jalgrattad, ratas, rattur, jalgrattur
  fi: polkupyörä, pyöräily, pyörä, fillari, pyöräilijä
  fr: vélo, bicyclette, cyclisme, vélos, cycliste, cycliste urbain, VTT
  ga: rothar, rothaíocht, rothair, rothaí, rothaithe, rothaíochta
  hr: bicikl, biciklizam, biciklist, biciklistički
  hu: kerékpár, bicikli, kerékpározás, bicaj, biciklizni, bringa, biciklis
  it: bicicletta, bici, ciclismo, ciclista, mountain bike
  lt: dviratis, dviračių, dviratininkas
  lv: velosipēds, riteņbraukšana, ritenis, velo, velosipēdists
  mt: rota, ċikliżmu, ċiklist, bicycle
  nl: fiets, fietsen, fietser, fietsverkeer, rijwiel
  pl: rower, ruch rowerowy, rowerzysta, cyklista, rowerzyści, cykliści, rowerowy
  pt: bicicleta, ciclismo, bici, ciclista, bike
  ro: bicicletă, ciclism, bicicliști
  sk: bicykel, cyklistika, cyklista, bicykle, cyklo
  sl: kolo, kolesarjenje, kolesa, kolesar, bicikel, kolesarski, kolesarji
  sv: cykel, cykling, cyklar, cyklist, cykeltrafik
  see: cycle path, bike sharing

cycle path:
  bg: велоалея, велосипедна алея, веломрежа
  cs: cyklostezka, cyklotrasa, cyklostezek
  da: cykelsti, cykelrute, supercykelsti, cykelkort
  de: Radweg, Fahrradweg, Radroute, Radwegenetz, Fahrradkarte, Radverkehrsanlage
  el: ποδηλατόδρομος, ποδηλατική διαδρομή
  en: cycle path, bike lane, cycle route, cycle lane, bike path, cycleway
  es: carril-bici, vía ciclista, ciclovía, vía verde, carril para bicis, carriles bici, vías ciclistas
  et: jalgrattatee, rattatee, kergliiklustee
  fi: pyörätie, pyöräreitti, pyöräilyreitti, pyöräkartta, pyöräilyväylä, pyöräteiden
  fr: piste cyclable, voie verte, aménagement cyclable, bandes cyclables, cyclable, véloroute
  ga: cosán rothaíochta, raon rothar, lána rothar, glasbhealach, raonta rothar
  hr: biciklistička staza, biciklistička ruta
  hu: kerékpárút, bicikliút, kerékpárutak, bringaút, kerékpáros térkép, bicikliutak, bringautak
  it: pista ciclabile, ciclovia, ciclabile, corsia ciclabile, percorso ciclabile, piste ciclabili
  lt: dviračių takas, dviračių maršrutas
  lv: veloceliņš, veloceļš, velo maršruts
  mt: korsija tar-roti, mogħdija għar-roti, bike lane
  nl: fietspad, fietsroute, fietsroutes, fietsknooppunten, fietssnelweg, fietsnetwerk, fietsinfrastructuur, fietspaden
  pl: ścieżka rowerowa, droga rowerowa, trasa rowerowa, DDR, ścieżek rowerowych, drogi dla rowerów
  pt: ciclovia, via ciclável, pista ciclável, ecopista, vias cicláveis, faixa para bicicletas
  ro: pistă de biciclete
  sk: cyklotrasa, cyklochodník, cyklistická trasa, cyklocesta
  sl: kolesarska steza, kolesarska pot
  sv: cykelväg, cykelbana, cykelled, cykelkarta, cykelnät
  see: bicycle, road

bike sharing:
  bg: велосипеди под наем, споделени велосипеди, колело под наем, наем на велосипед
  cs: sdílená kola, půjčovna kol, půjčit kolo, Rekola, nextbike
  da: bycykel, delecykel, cykeludlejning, leje cykel, bycykler, lejecykel, cykelleje
  de: Bikesharing, Fahrradverleih, Leihfahrrad, Leihräder, Fahrrad mieten, Stadträder
  el: κοινόχρηστα ποδήλατα, ενοικίαση ποδηλάτων, ποδήλατα πόλης
  en: bike sharing, bike rental, bike hire, rent a bike, city bikes, hire a bike
  es: bicicletas compartidas, alquiler de bicicletas, bicicleta pública, alquiler de bicis, Bicing, BiciMAD, alquilar bici, bicis públicas, préstamo de bicicletas, préstamo de bicis, usos de bicicletas
  et: rattaringlus, rattalaenutus, jalgrattarent, rattarent, jalgrataste rent, rattalaenutused, jalgrattarendi
  fi: kaupunkipyörä, pyörävuokraus, vuokrapyörä, pyörän vuokraus, lainapyörä, pyörävuokrauksen
  fr: vélos en libre-service, vélopartage, location de vélos, Vélib, vélo en libre-service, louer un vélo, VLS
  ga: comhroinnt rothar, rothair ar cíos
  hr: javni bicikli, najam bicikala, nextbike, najam bicikla, bajs
  hu: közbringa, kerékpárkölcsönzés, Bubi, biciklikölcsönzés, bicikli bérlése, bérbicikli
  it: bike sharing, noleggio biciclette, noleggio bici, bici condivise, affitto bici, BikeMi
  lt: dviračių nuoma, dviračių dalijimasis, dviračių nuomos punktas, Cyclocity
  lv: velosipēdu noma, velosipēdu koplietošana, velo noma, riteņu noma
  mt: kondiviżjoni tar-roti, kiri tar-roti, roti għall-kera
  nl: deelfiets, fietsverhuur, deelfietsen, OV-fiets, fiets huren, fietsverhuurder
  pl: rower miejski, wypożyczalnia rowerów, Veturilo, wypożyczyć rower, wypożyczenia rowerów
  pt: bicicletas partilhadas, aluguer de bicicletas, ?Gira, alugar bicicleta, bikesharing
  ro: închiriere biciclete, bike sharing, biciclete de închiriat, închiriez bicicletă, bikesharing
  sk: zdieľané bicykle, požičovňa bicyklov, požičať bicykel, bikesharing
  sl: izposoja koles, souporaba koles, BicikeLJ, najem kolesa
  sv: lånecykel, cykeluthyrning, hyra cykel, lånecyklar, hyrcykel, hyrcyklar
  see: bicycle, car sharing

car sharing:
  bg: споделено ползване на автомобили, споделени автомобили, carsharing, споделено пътуване, BlaBlaCar
  cs: sdílení aut, carsharing, spolujízda, BlaBlaCar
  da: delebil, delebilsordning, dele bil, samkørsel, GoMore
  de: Carsharing, Mitfahrgelegenheit, Fahrgemeinschaft, Auto teilen, Mitfahrzentrale, Carsharing-Station
  el: κοινή χρήση αυτοκινήτων, συνεπιβατισμός, carpooling, car sharing
  en: car sharing, carpooling, ride sharing, carshare, car club, lift share, BlaBlaCar
  es: coche compartido, carsharing, compartir coche, BlaBlaCar, car sharing
  et: autojagamine, sõidujagamine, Bolt Drive, CityBee, autojagamisteenus, autojagamise, sõidujagamise
  fi: yhteiskäyttöauto, kimppakyyti, kimppakyydit, auton jakaminen
  fr: autopartage, covoiturage, co-voiturage, BlaBlaCar, voiture partagée, auto-partage
  ga: comhroinnt carranna, carrchomhroinnt
  hr: dijeljenje automobila, carsharing, car sharing, BlaBlaCar, dijeljenje vožnje
  hu: autómegosztás, telekocsi, közösségi autó, autót megosztani, Oszkár telekocsi
  it: car sharing, auto condivisa, carpooling, car pooling, BlaBlaCar, passaggio in auto
  lt: dalijimasis automobiliais, automobilių dalijimasis, CityBee, Bolt Drive, kelionių bendrakeleiviai, pavėžėjimas
  lv: automašīnu koplietošana, auto koplietošana, CityBee, Bolt Drive, kopbraukšana
  mt: kondiviżjoni tal-karozzi
  nl: autodelen, deelauto, carpoolen, deelauto's, auto delen, meerijden, autodeelplaats, deelwagen
  pl: współdzielenie samochodów, carsharing, wspólne przejazdy, car sharing, wynajem na minuty, BlaBlaCar, auta na minuty, samochody na minuty
  pt: carsharing, partilha de automóveis, boleia partilhada, partilha de carro, BlaBlaCar, carona, boleia
  ro: partajarea mașinii, car sharing, ridesharing, BlaBlaCar, carpooling
  sk: zdieľanie áut, spolujazda, carsharing, BlaBlaCar
  sl: souporaba avtomobilov, sopotništvo, car sharing, prevozi.org, deljenje avtomobila
  sv: bilpool, bildelning, samåkning, dela bil, samåka
  see: car, bike sharing, car rental

car rental:
  bg: коли под наем, рент а кар, rent a car, наем на кола, автомобил под наем
  cs: půjčovna aut, autopůjčovna, půjčení auta, půjčit auto, pronájem auta, rent a car, autopůjčoven
  da: biludlejning, lejebil, leje bil, billeje, udlejningsbil
  de: Autovermietung, Mietwagen, Auto mieten, Leihwagen, Mietauto
  el: ενοικίαση αυτοκινήτων, rent a car, νοικιάζω αυτοκίνητο, ενοικιαζόμενα αυτοκίνητα
  en: car rental, car hire, rent a car, hire a car, van hire, rental car
  es: alquiler de coches, coche de alquiler, rent a car, alquiler de furgonetas, alquiler de vehículos
  et: autorent, rendiauto, auto rent, autorendi
  fi: autovuokraamo, vuokra-auto, auton vuokraus
  fr: location de voitures, voiture de location, louer une voiture, location de véhicule, location utilitaire
  ga: carr ar cíos, fruiliú carranna, carr a fhruiliú, fruiliú cairr
  hr: najam automobila, rent a car, najam auta, najam vozila, iznajmljivanje auta
  hu: autókölcsönzés, autóbérlés, autót bérelni, bérautó, autókölcsönző, gépkocsikölcsönzés, gépkocsibérlés
  it: autonoleggio, noleggio auto, noleggio furgone, noleggio a lungo termine, rent a car
  lt: automobilių nuoma, auto nuoma, nuomoti automobilį, mikroautobusų nuoma
  lv: auto noma, automašīnu noma, īrēt auto, mikroautobusa noma
  mt: kiri tal-karozzi, karozzi għall-kera, rent a car
  nl: autoverhuur, huurauto, auto huren, autohuur, huurauto's
  pl: wypożyczalnia samochodów, wynajem samochodów, wypożyczyć samochód, wynająć samochód, rent a car, wynajem aut
  pt: aluguer de automóveis, rent a car, alugar carro, aluguer de carros, alugar carrinha, aluguel de carros
  ro: închirieri auto, închirieri mașini, rent a car, închiriez mașină, mașini de închiriat, închirieri dube
  sk: autopožičovňa, prenájom áut, požičať auto, požičovňa áut, rent a car
  sl: najem avtomobila, najem vozil, rent a car, najem avta, izposoja avta
  sv: biluthyrning, hyrbil, hyra bil, biluthyrare
  see: car, car sharing

electric vehicle:
  bg: електромобил, електрическо превозно средство, електрическа кола, електрически автомобил, Tesla, Тесла
  cs: elektromobil, elektromobilita, elektrické vozidlo, elektroauto, elektrické auto, Tesla, elektrických vozidel
  da: elbil, elektrisk køretøj, hybridbil, eldrevet bil, pluginhybrid
  de: Elektroauto, Elektromobilität, E-Auto, Elektrofahrzeug, Elektroautos, E-Autos, E-Mobilität
  el: ηλεκτρικό όχημα, ηλεκτρικό αυτοκίνητο, ηλεκτροκίνηση, ηλεκτροκίνητο, EV
  en: electric vehicle, EV, electric car, e-mobility, plug-in hybrid
  es: vehículo eléctrico, coche eléctrico, electromovilidad, híbrido enchufable
  et: elektriauto, elektrisõiduk, elektromobiil, EV, elektromobiili
  fi: sähköauto, sähköajoneuvo, hybridi, täyssähköauto, ladattava hybridi
  fr: véhicule électrique, voiture électrique, électromobilité, VE, hybride rechargeable
  ga: feithicil leictreach, carr leictreach, carranna leictreacha, feithiclí leictreacha, EV
  hr: električno vozilo, električni automobil, elektromobilnost, električni auti, Tesla
  hu: elektromos autó, elektromos jármű, villanyautó, e-autó, hibrid autó
  it: veicolo elettrico, auto elettrica, mobilità elettrica, macchina elettrica
  lt: elektromobilis, elektrinis automobilis, hibridinis automobilis, EV
  lv: elektromobilis, elektroauto, elektriskais auto, hibrīdauto, EV
  mt: vettura elettrika, karozza elettrika, EV, vetturi elettriċi, karozzi elettriċi
  nl: elektrische auto, elektrisch voertuig, elektrisch rijden, elektrische auto's, EV, elektrische wagen
  pl: samochód elektryczny, pojazd elektryczny, elektromobilność, elektryk samochód, auto elektryczne, Tesla
  pt: veículo elétrico, carro elétrico, mobilidade elétrica, híbrido plug-in, automóvel elétrico
  ro: vehicul electric, mașină electrică, electromobilitate, vehicule electrice, hibrid plug-in, Rabla Plus
  sk: elektromobil, elektromobilita, elektrické vozidlo, elektroauto, elektrické auto, Tesla, elektrických vozidiel
  sl: električno vozilo, električni avto, elektromobilnost, e-vozilo, električni avtomobili, Tesla
  sv: elbil, elfordon, elektriskt fordon, elektrisk bil, laddhybrid, eldriven
  see: charging station, car

charging station:
  bg: зарядна станция, зарядна точка, зарядно за кола, зареждане на кола, зарядни
  cs: dobíjecí stanice, nabíjecí stanice, nabíječka, dobíjení, nabíjení, nabíjet, nabíječek
  da: ladestander, ladestation, oplade elbil, ladeboks, lader til elbil, opladning
  de: Ladestation, Ladesäule, Ladepunkt, Ladeinfrastruktur, E-Ladestation, Wallbox, Stromtankstelle
  el: σταθμός φόρτισης, σημείο φόρτισης, φορτιστής, φόρτιση αυτοκινήτου, φόρτιση
  en: charging station, charging point, EV charger, charge electric car, EV charging, wallbox
  es: punto de recarga, estación de carga, electrolinera, cargador eléctrico, cargar coche eléctrico, recarga eléctrica, cargador de coche, cargadores, cargadores eléctricos
  et: laadimisjaam, laadimispunkt, elektriauto laadija, laadija, laadimispunktid, laadimine
  fi: latausasema, latauspiste, sähköauton lataus, kotilatausasema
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
  sv: laddstation, laddstolpe, laddpunkt, ladda elbil, laddbox, laddplats
  see: electric vehicle, petrol station

petrol station:
  bg: бензиностанция, зареждане с гориво
  cs: čerpací stanice, benzinka, benzinová pumpa, tankování, benzinek
  da: tankstation, benzinstation, tanke, benzintank
  de: Tankstelle, Zapfsäule, tanken
  el: πρατήριο καυσίμων, βενζινάδικο, πρατήρια, βενζίνη
  en: petrol station, filling station, gas station, fuel station
  es: gasolinera, estación de servicio, surtidor, estaciones de servicio
  et: tankla, bensiinijaam, bensiin, Circle K
  fi: huoltoasema, bensa-asema, tankata, bensis
  fr: station-service, station essence, pompe à essence
  ga: stáisiún peitril, peitreal, díosal, stáisiúin peitril
  hr: benzinska postaja, benzinska crpka, benzinska, pumpa benzin, INA
  hu: benzinkút, üzemanyagtöltő állomás, benzinkutak, tankolás, tankolni
  it: distributore di carburante, stazione di servizio, benzinaio, distributori di benzina, benzinai, pompa di benzina, impianti di carburante, distributori carburanti
  lt: degalinė, benzinas, degalai, kuras automobiliui
  lv: degvielas uzpildes stacija, benzīntanks, benzīns, degviela, DUS
  mt: pompa tal-petrol, stazzjon tal-petrol, petrol, diesel, fuel
  nl: tankstation, benzinestation, tanken, benzinepomp
  pl: stacja benzynowa, stacja paliw, CPN, Orlen, tankowanie
  pt: posto de combustível, bomba de gasolina, postos de gasolina, gasolineira
  ro: benzinărie, stație de carburanți, pompă de benzină, stație peco, peco
  sk: čerpacia stanica, benzínka, benzínová pumpa, tankovanie, benzínok
  sl: bencinska črpalka, bencinski servis, bencinska, tankanje
  sv: bensinstation, tankstation, mack, tanka, bensinmack
  see: charging station, vehicle

freight transport:
  bg: товарен превоз, превоз на товари, товарен, товари, товарни
  cs: nákladní doprava, přeprava zboží, nákladní, spedice
  da: godstransport, gods, fragtmand, godstrafik, fragte gods, ?fragt, fragtmænd
  de: Güterverkehr, Gütertransport, Fracht, Frachtverkehr, Fracht verschicken
  el: εμπορευματικές μεταφορές, μεταφορά εμπορευμάτων, φορτίο
  en: freight transport, freight, cargo, goods transport
  es: transporte de mercancías, ?carga, flete, mercancías por carretera, transporte pesado
  et: kaubavedu, veos, kaubaveod, veosed
  fi: tavaraliikenne, tavarakuljetus, rahti, tavarankuljetus, rahtikuljetus, rahdit, tavaraliikenteen
  fr: transport de marchandises, fret, cargaison, transport routier, marchandises transport
  ga: iompar lasta, lastas, lastais
  hr: prijevoz tereta, prijevoz robe, teretni, prijevoz tereta kamionom
  hu: áruszállítás, teherszállítás, árufuvarozás, fuvar, fuvarozni, rakomány
  it: trasporto merci, carico merci, trasporto su gomma
  lt: krovinių vežimas, krovinys
  lv: kravu pārvadājumi, krava
  mt: trasport tal-merkanzija, merkanzija, cargo
  nl: goederenvervoer, vrachtvervoer, vracht, vrachtverkeer, cargo, goederentransport
  pl: transport towarowy, przewóz towarów, fracht
  pt: transporte de mercadorias, frete, transporte rodoviário, ?carga
  ro: transport de marfă, transport de mărfuri, transporturi de marfă, cargo
  sk: nákladná doprava, preprava tovaru, nákladný
  sl: tovorni promet, prevoz blaga, tovor, tovorni, prevoz tovora
  sv: godstransport, gods, frakt, godstrafik, fraktbolag, lastbilstransport
  see: logistics, truck, transport

truck:
  bg: камион, товарен автомобил, тир, бус
  cs: kamion, nákladní auto, nákladní vozidlo, náklaďák, dodávka, tahač, nákladních vozidel
  da: lastbil, varevogn, varebil, sættevogn
  de: Lkw, Lastwagen, Lastkraftwagen, Lkws, ?Laster, Lieferwagen, LKW-Verkehr
  el: φορτηγό, νταλίκα
  en: truck, lorry, heavy goods vehicle, HGV, trucker, trailer
  es: camión, vehículo pesado, camionero, tráiler, furgón, tráileres
  et: veoauto, veok, rekka, kaubik
  fi: kuorma-auto, rekka, rekat, pakettiauto, paku
  fr: camion, poids lourd, PL, semi-remorque, camionnette
  ga: leoraí, trucail, leoraithe, veain
  hr: kamion, teretno vozilo, kombi, šleper
  hu: teherautó, kamion, tehergépkocsi, kamionok, furgon, kisteherautó
  it: camion, autocarro, mezzo pesante, TIR
  lt: sunkvežimis, vilkikas, sunkvežimiai, fūra, krovininis automobilis
  lv: kravas automašīna, kravas auto, fūre, kravas mašīna, kravas automobilis
  mt: trakk, vann, van
  nl: vrachtwagen, vrachtauto, vrachtwagens, truck, bestelwagen, bestelbus, camion
  pl: ciężarówka, samochód ciężarowy, ?TIR, ciężarówek, dostawczak
  pt: camião, veículo pesado, camiões, caminhão, caminhões, camionista, pesados
  ro: camion, autocamion, camioane, TIR, camionetă, tiruri
  sk: kamión, nákladné auto, nákladné vozidlo, dodávka, ťahač, nákladných vozidiel, dodávok
  sl: tovornjak, tovorno vozilo, kamion, kombi, vlačilec, vlačilca
  sv: lastbil, skåpbil, långtradare
  see: freight transport, vehicle

logistics:
  bg: логистика, логистичен, спедитор, спедиция
  cs: logistika, logistický, zasilatelství
  da: logistik, speditør, spedition, logistikfirma
  de: Logistik, Spedition
  el: εφοδιαστική, logistics, διαμεταφορά, 3PL
  en: logistics, freight forwarding, logistics company, 3PL
  es: logística, operador logístico
  et: logistika, logistikafirma, ekspedeerimine, ekspedeerimise
  fi: logistiikka, huolinta, logistinen, huolintaliike, logistisen
  fr: logistique, logisticien, plateforme logistique, 3PL
  ga: lóistíocht, lóistíochta
  hr: logistika, špedicija, logistički, špediter
  hu: logisztika, szállítmányozás, szállítmányozó, speditőr, logisztikai
  it: logistica, spedizioniere, operatore logistico, spedizionieri
  lt: logistika, ekspedijavimas, ekspeditorius
  lv: loģistika, ekspeditors
  mt: loġistika, logistics
  nl: logistiek, expeditie, logistiek dienstverlener, expediteur
  pl: logistyka, spedycja, logistyczny, spedytor, TSL
  pt: logística, operador logístico
  ro: logistică, operator logistic
  sk: logistika, špedícia, logistický, zasielateľstvo, špedícií
  sl: logistika, špedicija, logistični, špediter
  sv: logistik, spedition, speditör, logistikföretag, tredjepartslogistik
  see: freight transport, warehouse, delivery, supply chain

delivery:
  bg: доставка, доставки, доставям, доставка до дома
  cs: doručení, rozvoz, dodání, doručit, dodat, dodávky zboží, doprava zboží
  da: levering, udbringning, levere, hjemmelevering, bringe ud
  de: Lieferung, Zustellung, Lieferdienst, liefern, Lieferservice, Versand, Lieferverkehr
  el: παράδοση, διανομή, ντελίβερι, παράδοση στο σπίτι, delivery, κατ' οίκον παράδοση
  en: delivery, last mile, deliver, home delivery, delivery driver
  es: ?entrega, ?reparto, última milla, repartidor, entrega a domicilio, envío a domicilio
  et: kohaletoimetamine, tarne, kättetoimetamine, kojuvedu, kulleriteenus, tarnimine, toidukuller
  fi: toimitus, kotiinkuljetus, toimittaa, toimitukset, kuljetus kotiin, jakelu, kotiinkuljetuksen
  fr: livraison, dernier kilomètre, livreur, livraison à domicile, livrer
  ga: seachadadh, seachadtaí
  hr: dostava, isporuka, dostaviti, dostava na kuću, isporučiti
  hu: kiszállítás, házhozszállítás, kézbesítés, szállítani házhoz, házhoz szállítás, kiszállítani, kézbesíteni
  it: consegna, ultimo miglio, consegna a domicilio, ?rider
  lt: pristatymas, atvežimas, Wolt
  lv: piegāde, piegādāt, Wolt, piegāžu
  mt: kunsinna, twassil, delivery
  nl: ?levering, bezorging, bezorgdienst, thuisbezorgd
  pl: ?dostawa, doręczenie, ostatnia mila, dostarczać, wysyłka, dowóz, wysyłek
  pt: entrega, entregas ao domicílio, entrega em casa, delivery
  ro: livrare, livrări, livrare la domiciliu, livratori
  sk: doručenie, donáška, dodávka tovaru, doručiť, dodať, dovoz tovaru domov, rozvoz
  sl: dostava, dobava, dostaviti, dostava na dom
  sv: leverans, hemleverans, leverera, leveranser, hemkörning, utkörning
  see: parcel, logistics

parcel:
  bg: колет, пратка, куриер, куриерски, Еконт, Спиди, автомат за пратки
  cs: balík, zásilka, kurýr, balíček, Zásilkovna, kurýrní, zásilek
  da: pakke, forsendelse, kurer, PostNord, GLS, sende pakke, pakkeshop
  de: ?Paket, ?Sendung, Paketdienst, Kurier, DHL, Päckchen, Paketstation
  el: δέμα, αποστολή δεμάτων, κούριερ, courier, ταχυμεταφορά
  en: parcel, shipment, courier, package delivery, send a parcel, track parcel
  es: paquete postal, paquetería, ?envío, mensajería, ?paquetes, enviar un paquete, mensajero
  et: postipakk, saadetis, kuller, pakk, pakiautomaat, pakid
  fi: paketti, lähetys, kuriiri, pakettipalvelu, lähettää paketti, Matkahuolto, pakettiautomaatti
  fr: colis, envoi postal, coursier, suivi de colis, Colissimo, Chronopost, point relais
  ga: beart poist, cúiréir, beart, bearta, cúiréirí, pacáiste poist
  hr: poštanski paket, pošiljka, kurir, paket, paketomat, dostava paketa, pošiljaka
  hu: postai csomag, küldemény, futárszolgálat, ?csomag, futár, csomagküldés, csomagautomata
  it: pacco, spedizione, corriere, spedire un pacco, ?tracking, spedizioni, corrieri
  lt: siunta, siuntinys, kurjeris, paštomatas, kurjeriai
  lv: sūtījums, paka, kurjers, pakomāts
  mt: pakkett postali, kurrier, pakketti, courier
  nl: ?pakket, pakketpost, ?zending, koerier, pakje, PostNL, koeriersdienst
  pl: paczka, przesyłka, kurier, paczek, kurierski, paczkomat, przesyłek
  pt: encomenda postal, remessa, estafeta, encomendas postais, seguir encomenda, ?pacote, envio de encomendas
  ro: colet, expediere, curier, urmărire colet, easybox, trimit colet, expediez colet
  sk: balík, zásielka, kuriér, balíček, Packeta, kuriérsky, zásielok
  sl: paket, pošiljka, kurir, paketnik, kurirski, dostava paketov
  sv: paket, försändelse, budfirma, PostNord, skicka paket, ?bud, paketombud
  see: delivery, postal service

postal service:
  bg: поща, пощенски услуги, пощенски клон, писмо, пощальон, пощенски, Български пощи
  cs: pošta, poštovní služby, Česká pošta, dopis, pošťák, poštovní, poštovních služeb
  da: post, posthus, postvæsen, brev, frimærke, postkasse, postbud
  de: Post, Postdienst, Postfiliale, Briefkasten, Postamt, ?Brief, Briefmarke
  el: ταχυδρομείο, ταχυδρομικές υπηρεσίες, ΕΛΤΑ, ταχυδρομικός, γράμμα
  en: postal service, post office, mailbox, ?post, postal, ?stamps, ?letter
  es: servicio postal, oficina de correos, buzón, correo postal, ?cartas, sello de correos, carta certificada
  et: postiteenus, postkontor, postiasutus, Omniva, kirja saatmine, postiteenused, postiasutused
  fi: postipalvelu, postitoimisto, posti, postimerkki, postilaatikko, kirje, kirjeet
  fr: service postal, bureau de poste, La Poste, boîte aux lettres, courrier, timbre, ?lettre
  ga: seirbhís poist, oifig an phoist, litir, litreacha, oifigí poist
  hr: poštanske usluge, poštanski ured, pošta, pismo, poštar, poštanski, Hrvatska pošta
  hu: postai szolgáltatás, postahivatal, postaláda, posta, levél, levelek, bélyeg
  it: servizio postale, ufficio postale, ?poste, Poste Italiane, francobollo, ?raccomandata
  lt: pašto paslaugos, pašto skyrius, paštas, laiškas
  lv: pasta pakalpojumi, pasta nodaļa, pasts, vēstule
  mt: servizz postali, uffiċċju postali, posta, MaltaPost, ittra, postali
  nl: postdienst, postkantoor, brievenbus, ?post, ?brief, brieven, postzegel
  pl: usługi pocztowe, poczta, urząd pocztowy, Poczta Polska, ?list, listonosz
  pt: serviço postal, correios, estação de correios, CTT, selos, carta registada
  ro: servicii poștale, oficiu poștal, poștă, Poșta Română, timbre, scrisoare, oficii poștale
  sk: pošta, poštové služby, Slovenská pošta, list, poštár, poštový, poštových služieb
  sl: poštne storitve, pošta, poštni urad, Pošta Slovenije, pismo, poštar, poštni
  sv: posttjänst, postkontor, brevlåda, brev, Postnord brev, frimärke, post
  see: parcel, delivery

warehouse:
  bg: склад, складова база, складиране, складов, складирам
  cs: sklad, skladová hala, skladování zboží, skladovat, skladovací, skladování
  da: lagerbygning, lagerhotel, lagerstyring, lagerhal, opmagasinering, lagerplads til leje, lagerrum
  de: Lagerhaus, Lagerhalle, Lagerverwaltung, Lagerlogistik, Lagerraum, Lagerfläche, Selfstorage
  el: αποθήκη, αποθήκη εμπορευμάτων, αποθήκευση εμπορευμάτων, αποθήκευση προϊόντων
  en: warehouse, warehousing, storage unit, self storage, ?depot
  es: almacén logístico, almacén de mercancías, gestión de almacenes, ?almacenes, ?almacén, almacenaje, trastero
  et: kaubaladu, laohoone, laondus, laod, laopind, ladu, ladustamine
  fi: varasto, varastointi, varastonhallinta, varaston vuokraus, varastohalli, varastoinnin
  fr: entrepôt, entreposage, gestion d'entrepôt, WMS entrepôt, stockage de marchandises, garde-meuble
  ga: stóras earraí, trádstóras, stórais, stóráil earraí, aonad stórála, trádstórais
  hr: skladište, skladištenje robe, skladištiti, skladišni
  hu: raktár, raktározás, raktárkezelés, raktárbérlés, bérraktár, csarnok
  it: magazzino, gestione magazzino, ?deposito, stoccaggio merci
  lt: prekių sandėlis, sandėliavimas, sandėlis
  lv: noliktava, noliktavu pārvaldība, uzglabāšana
  mt: maħżen, ħżin ta' merkanzija, mħażen, warehouse, storage tal-merkanzija
  nl: magazijn, pakhuis, magazijnbeheer, opslagloods, opslagruimte huren, ?loods, pakhuizen
  pl: magazyn, magazynowanie towarów, gospodarka magazynowa, magazynować, ?składowanie, ?skład
  pt: armazém, armazenagem, armazéns, gestão de armazéns, guarda-móveis, almoxarifado
  ro: depozit de mărfuri, depozitare mărfuri, ?depozite, ?depozitare, spațiu de depozitare
  sk: sklad, skladová hala, skladovanie tovaru, skladovať, skladovanie, skladový
  sl: skladišče, skladiščenje blaga, skladiščiti, skladiščni
  sv: varulager, lagerlokal, lagerhantering, hyra förråd, förråd, magasin
  see: logistics, inventory

shipping container:
  bg: товарен контейнер, морски контейнер, ?контейнер
  cs: přepravní kontejner, lodní kontejner, ?kontejner
  da: fragtcontainer, skibscontainer, ?container
  de: Seecontainer, Frachtcontainer, Containerverkehr, ?Container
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

ship:
  bg: кораб, плавателен съд, корабен, параход, корабни
  cs: loď, plavidlo, lodní, plavidel
  da: skib, fartøj, fragtskib, containerskib
  de: Schiff, Seeschiff, Schiffsverkehr
  el: πλοίο, σκάφος, καράβι
  en: ship, vessel, AIS, ships, cruise, cruise ship
  es: buque, barco, embarcación, crucero, embarcaciones
  et: laev, veesõiduk, laevafirma
  fi: laiva, alus, rahtilaiva, alukset, laivaliikenne, laivaliikenteen
  fr: navire, bateau, paquebot, croisière
  ga: long, soitheach, longa, loinge, soithí
  hr: brod, plovilo, brodski
  hu: hajó, vízi jármű, hajózni, teherhajó
  it: nave, imbarcazione, crociera, crociere, navi
  lt: laivas
  lv: kuģis
  mt: bastiment, vapur
  nl: schip, zeeschip, vaartuig, scheepsverkeer, vrachtschip, schepen, zeeschepen
  pl: statek, jednostka pływająca, statki, okręt, statków
  pt: navio, embarcação, embarcações, cruzeiro
  ro: navă, vapor, vapoare, croazieră
  sk: loď, plavidlo, lodný, plavidiel
  sl: ladja, plovilo, ladijski
  sv: fartyg, skepp, lastfartyg
  see: maritime transport, seaport, boat

boat:
  bg: лодка, яхта, моторница, платноходка
  cs: člun, jachta, motorový člun, jachet
  da: båd, lystbåd, sejlbåd, motorbåd, jolle
  de: Boot, Segelboot, Yacht, Sportboot, Motorboot
  el: βάρκα, ιστιοπλοϊκό, γιοτ, ενοικίαση σκάφους, φουσκωτό
  en: boat, yacht, sailing boat, pleasure craft, boat hire, motorboat, sailboat
  es: lancha, yate, velero, embarcación de recreo, alquiler de barcos, título náutico, barca
  et: paat, jaht, väikelaev, paadid, paadirent, mootorpaat, paadirendi
  fi: vene, purjevene, huvivene, moottorivene, soutuvene
  fr: voilier, yacht, bateau de plaisance, permis bateau, louer un bateau, plaisance
  ga: bád, luamh, báid
  hr: čamac, jahta, jedrilica, čamci, brodica, gliser
  hu: csónak, jacht, vitorlás, csónakok, motorcsónak, vitorláshajó, jachtok
  it: barca, yacht, barca a vela, nautica da diporto, patente nautica, gommone, motoscafo
  lt: valtis, jachta, pramoginis laivas, kateris, laivelio nuoma, valčių
  lv: laiva, jahta, atpūtas kuģis, kuteris, motorlaiva
  mt: dgħajsa, jott, dgħajjes, boat, luzzu
  nl: boot, ?jacht, zeilboot, pleziervaartuig, motorboot, sloep
  pl: ?łódź, jacht, żaglówka, łódka, motorówka, żaglówek, łódek
  pt: barco, iate, veleiro, embarcação de recreio, carta de marinheiro, alugar barco, lancha
  ro: barcă, iaht, ambarcațiune de agrement, iahturi, permis ambarcațiune, ambarcațiuni, șalupă
  sk: čln, jachta, plachetnica, loďka, motorový čln, lodiek
  sl: čoln, jahta, jadrnica, motorni čoln
  sv: båt, segelbåt, fritidsbåt, motorbåt, båtplatser, roddbåt
  see: ship, marina

marina:
  bg: яхтено пристанище, марина
  cs: marina, přístaviště jachet
  da: lystbådehavn, marina
  de: Jachthafen, Marina, Bootsliegeplatz, Sportboothäfen
  el: μαρίνα, τουριστικός λιμένας
  en: marina, yacht harbour, mooring, boat berth
  es: puerto deportivo, amarre
  et: jahisadam, väikesadam, sadamakoht, sadamakohti
  fi: venesatama, laituripaikka
  fr: port de plaisance, marina, amarrage, place de port, amarrer
  ga: muiríne
  hr: marina, vez za brod, nautički vez
  hu: jachtkikötő, vitorláskikötő
  it: porto turistico, posto barca, ormeggio
  lt: jachtų uostas, mažųjų laivų uostas
  lv: jahtu osta, jahtu piestātne
  mt: marina tal-jottijiet, ormeġġ, marini
  nl: jachthaven, ligplaats
  pl: przystań jachtowa, port jachtowy, marina, przystań
  pt: marina, porto de recreio, amarração, ancoradouro
  ro: port de agrement, marină, porturi de agrement, portul Tomis
  sk: prístav jácht, marína
  sl: marina, privez za plovila
  sv: småbåtshamn, gästhamn, båtplats
  see: boat, seaport

seaport:
  bg: пристанище, морско пристанище, пристанища, пристанищен, пристанищни
  cs: námořní přístav, přístav, přístavní
  da: havn, søhavn, havneanlæg, erhvervshavn
  de: Hafen, Seehafen, Binnenhafen, Hafenanlage
  el: λιμάνι, λιμένας, λιμενικός, λιμεναρχείο, ΟΛΠ
  en: seaport, harbour, ?port, harbor, ?dock
  es: puerto marítimo, puerto comercial, ?puerto, portuario, puertos marítimos, autoridad portuaria
  et: sadam, meresadam
  fi: satama, merisatama
  fr: port maritime, port de commerce, ?port, portuaire
  ga: calafort, cuan, calafoirt, calaí, port
  hr: morska luka, luka, lučki, pristanište
  hu: kikötő, tengeri kikötő
  it: porto marittimo, ?porto, portuale, scalo marittimo, ?porti
  lt: jūrų uostas, uostas
  lv: osta, jūras osta, Rīgas brīvosta
  mt: port tal-baħar, ?port, Freeport
  nl: haven, zeehaven, havens, Rotterdamse haven, havenbedrijf, havenbedrijven
  pl: port morski, ?port
  pt: porto marítimo, ?porto, portos, portuário, portos marítimos, administração portuária
  ro: port maritim, ?port, porturi, portuar, portul Constanța
  sk: námorný prístav, prístav, prístavný
  sl: pristanišče, luka, Luka Koper, luški
  sv: hamn, sjöhamn, Göteborgs hamn
  see: ship, maritime transport, marina

maritime transport:
  bg: морски транспорт, корабоплаване, мореплаване
  cs: námořní doprava, lodní doprava
  da: søfart, søtransport, skibsfart
  de: Seeverkehr, Schifffahrt, Seefahrt
  el: θαλάσσιες μεταφορές, ναυτιλία, ναυτιλιακός, ναυτιλιακή εταιρεία, ναυτικός, εφοπλιστής
  en: maritime transport, shipping, sea freight, shipping company, sea transport
  es: transporte marítimo, navegación marítima, naviera, transporte por mar, AIS
  et: meretransport, laevandus, meremees, mereveod, meretranspordi, meretransporti, meremehe
  fi: merenkulku, meriliikenne, merikuljetus, merenkulun, meriliikenteen
  fr: transport maritime, navigation maritime, fret maritime, armateur, AIS
  ga: muiriompar, loingseoireacht
  hr: pomorski promet, brodarstvo, pomorstvo
  hu: tengeri szállítás, hajózás
  it: trasporto marittimo, navigazione marittima, armatore, AIS
  lt: jūrų transportas, laivyba, jūreivis, jūrininkas
  lv: jūras transports, kuģniecība, kuģošana, jūrnieks
  mt: trasport marittimu, tbaħħir, shipping, baħri, baħħara
  nl: scheepvaart, zeevaart, zeevervoer
  pl: transport morski, żegluga
  pt: transporte marítimo, navegação marítima, transportes marítimos, armador, AIS
  ro: transport maritim, navigație maritimă, AIS
  sk: námorná doprava, lodná doprava
  sl: pomorski promet, pomorski prevoz, ladijski promet
  sv: sjöfart, sjötransport
  see: ship, seaport, ferry

inland waterway:
  bg: вътрешни водни пътища, речен транспорт
  cs: vnitrozemská vodní cesta, vnitrozemská plavba, vodní cesta, vnitrozemských plaveb
  da: indre vandveje, vandvej, kanal, sluse, sejlrende
  de: Binnenschifffahrt, Wasserstraße, Schleuse, Kanalschifffahrt
  el: εσωτερικές πλωτές οδοί, πλωτή οδός
  en: inland waterway, inland navigation, canal lock, ?canal, barge, waterways
  es: vías navegables, navegación interior, navegación fluvial, canal navegable, transporte fluvial, río navegable
  et: siseveetee, siseveetransport, siseveetranspordi, siseveetransporti
  fi: sisävesiväylä, vesiväylä, sisävesiliikenne, kanava, sulku, sisävesiliikenteen, sulun
  fr: voie navigable, navigation intérieure, transport fluvial, écluse, péniche, fluvial, VNF
  ga: uiscebhealach intíre, canáil
  hr: unutarnji plovni putovi, riječni promet
  hu: belvízi út, belvízi hajózás, vízi út, zsilip, hajózható csatorna
  it: vie navigabili, navigazione interna, idrovia, canale navigabile
  lt: vidaus vandenų keliai, vandens kelias
  lv: iekšzemes ūdensceļi, ūdensceļš
  mt: passaġġi fuq l-ilma interni
  nl: binnenvaart, vaarweg, waterweg, sluis, binnenvaartschip, sluizen, ?kanaal
  pl: śródlądowa droga wodna, żegluga śródlądowa, śluza
  pt: vias navegáveis interiores, navegação fluvial, rio navegável, canal navegável, eclusa
  ro: căi navigabile interioare, navigație fluvială, canal navigabil, Dunărea navigabilă, ecluză
  sk: vnútrozemská vodná cesta, vnútrozemská plavba, vodná cesta, vnútrozemských plavieb, vodných ciest
  sl: celinske plovne poti, plovba po celinskih vodah
  sv: inre vattenvägar, farled, sluss, kanal
  see: ship, maritime transport

ferry:
  bg: ферибот
  cs: trajekt, přívoz
  da: færge, færgerute, færgeoverfart, færgeafgang
  de: Fähre, Fährverbindung, Fähren
  el: πορθμείο, φέρι, ακτοπλοΐα, ακτοπλοϊκά, ακτοπλοϊκά εισιτήρια, φέριμποτ, ferry
  en: ferry, car ferry, ferry crossing
  es: transbordador, ferri, ferry, ferris, barco a Baleares, transbordadores
  et: parvlaev, praam, praamipilet, Tallink, laevapilet, praamipileti, laevapileti
  fi: lautta, lossi, autolautta, laivamatka, lautan
  fr: ferry, traversier, ?bac, ferries, car-ferry, traversée, navette fluviale
  ga: bád farantóireachta, farantóireacht, bád go hÁrainn
  hr: trajekt, Jadrolinija, katamaran
  hu: komp, rév, kompátkelés
  it: traghetto, aliscafo, traghetti per Sardegna, traghetti
  lt: keltas
  lv: prāmis, prāmji, Tallink
  mt: lanċa tal-passiġġieri, vapur tal-passiġġieri, ferry, Gozo Channel, vapur ta' Għawdex
  nl: veerboot, veerpont, ?pont, veerdienst, overzetboot, overzetboten, waterbus, veerboten
  pl: prom, prom do Szwecji, promy, przeprawa promowa, tramwaj wodny
  pt: ferryboat, balsa, ferry, barco para a Madeira, cacilheiro, travessia de barco
  ro: feribot, bac, ?bacuri, feriboturi, trecere bac
  sk: trajekt, kompa
  sl: trajekt
  sv: färja, färjeförbindelse, bilfärja, färjelinje
  see: ship, public transport

airport:
  bg: летище, аерогара, летища, летищен, летищни
  cs: letiště, letištní
  da: lufthavn, Kastrup, flyveplads
  de: Flughafen, Flugplatz
  el: αεροδρόμιο, αερολιμένας, αεροδρόμια, Ελευθέριος Βενιζέλος
  en: airport, airfield, ?terminal, airport terminal
  es: aeropuerto, aeródromo, AENA, aeroportuario, terminal de aeropuerto
  et: lennujaam, lennuväli, lennuväljad
  fi: lentoasema, lentokenttä, Helsinki-Vantaa
  fr: aéroport, aérodrome, aérogare, aéroportuaire
  ga: aerfort, aerfoirt
  hr: zračna luka, aerodrom, aerodromi
  hu: repülőtér, repterek, Ferihegy
  it: aeroporto, aeroscalo, aeroportuale, terminal aeroporto
  lt: oro uostas, aerodromas, Vilniaus oro uostas, aerouostas
  lv: lidosta, lidlauks
  mt: ajruport, airport
  nl: luchthaven, vliegveld, luchthavens, Schiphol, Zaventem
  pl: lotnisko, port lotniczy, ?lotniczy, terminal lotniskowy
  pt: aeroporto, aeródromo, ANA aeroportos, aeroportuário
  ro: aeroport, aerodrom, aeroporturi, aeroportul Otopeni, aeroportuar
  sk: letisko, letiskový
  sl: letališče, letališki
  sv: flygplats, flygplatser, Arlanda, Landvetter
  see: flight, aviation

flight:
  bg: полет, самолетен полет, самолетен билет, самолетни билети, евтини полети
  cs: let, letecké spojení, letenka, levné letenky, letenek, levných letenek
  da: flyvning, flyrejse, flybillet, flyve, flybilletter, flyafgange
  de: Flug, Flugplan, Flugverbindung, ?fliegen, Flugticket, Flugzeiten, Flüge
  el: πτήση, αεροπορικά εισιτήρια
  en: flight, flight schedule, plane ticket, air ticket, cheap flights
  es: vuelo, billete de avión, vuelo retrasado
  et: lend, lennuühendus, lennud, lennupiletid, lennupilet, odavlennud, lennuühendused
  fi: lento, lentoyhteys, lennot, lentolippu, lentää, lentoyhteyden
  fr: vol aérien, horaires de vol, ?vol, billet d'avion, retard de vol
  ga: eitilt, eitiltí, ticéad eitleáin, eitilte
  hr: let, avionski let, avionska karta, jeftini letovi
  hu: repülőjárat, járat, repülőjegy, repülni, járatok, repülőút, repülőjáratok
  it: volo, biglietto aereo, ritardo volo
  lt: skrydis, skrydžiai, lėktuvo bilietai, aviabilietai
  lv: lidojums, reiss, aviobiļetes, aviobiļešu
  mt: titjira, biljett tal-ajruplan, flights
  nl: ?vlucht, vliegreis, ?vliegen, vliegticket, vliegreizen
  pl: ?lot, rejs lotniczy, bilet lotniczy, tanie loty
  pt: voo, voos, bilhete de avião, voo atrasado, passagens aéreas
  ro: zbor, zboruri, bilet de avion, cursă aeriană
  sk: let, letecké spojenie, letenka, lacné letenky, leteniek, lacných leteniek
  sl: let, letalski let, letalska karta, poceni leti
  sv: flygning, flygresa, flyg, flygbiljett, flygavgångar
  see: airport, aviation

aviation:
  bg: въздушен транспорт, авиация, самолет, пилот, авиационен, авиокомпания, авиационни
  cs: letectví, letecká doprava, letadlo, pilot, letecký, aerolinky, letadel
  da: luftfart, fly, flyselskab, flytrafik, SAS, flyvemaskine
  de: Luftfahrt, Luftverkehr, Flugzeug, Fluggesellschaft, Airline
  el: αεροπορία, αερομεταφορές, αεροσκάφος, αεροπλάνο, αεροπορική εταιρεία
  en: aviation, air transport, aircraft, airline, plane, airplane, ?pilot
  es: aviación, transporte aéreo, avión, aerolínea, aerolíneas, compañía aérea, ?piloto
  et: lennundus, õhutransport, lennuk, lennufirma, lennukompanii, lennundusettevõte, õhutranspordi
  fi: ilmailu, lentoliikenne, lentokone, lentoyhtiö, Finnair, lentoliikenteen
  fr: aviation, transport aérien, avion, compagnie aérienne, aérien, pilote
  ga: eitlíocht, aeriompar, aerárthach, eitleán, eitleáin, aerlíne, Aer Lingus
  hr: zrakoplovstvo, zračni promet, zrakoplov, avion, pilot, zrakoplovni, aviokompanija
  hu: légi közlekedés, repülés, repülőgép, légitársaság, Wizz Air
  it: aviazione, trasporto aereo, ?aereo, compagnia aerea, linee aeree, ?pilota
  lt: aviacija, oro transportas, lėktuvas, oro linijos, avialinijos, orlaivis
  lv: aviācija, gaisa transports, lidmašīna, aviokompānija, airBaltic
  mt: avjazzjoni, trasport bl-ajru, ajruplan, KM Malta Airlines, linja tal-ajru
  nl: luchtvaart, luchtvervoer, vliegtuig, luchtvaartmaatschappij, KLM
  pl: lotnictwo, transport lotniczy, samolot, ?pilot, linie lotnicze, piloci
  pt: aviação, transporte aéreo, avião, companhia aérea, aviões, TAP, piloto
  ro: aviație, transport aerian, avion, avioane, companie aeriană, companii aeriene, pilot
  sk: letectvo, letecká doprava, lietadlo, pilot, letecký, aerolinky, lietadiel
  sl: letalstvo, zračni promet, letalo, pilot, letalski, letalska družba
  sv: luftfart, flygtrafik, flygplan, flygbolag, SAS, flygindustri
  see: airport, flight, airspace

airspace:
  bg: въздушно пространство, управление на въздушното движение
  cs: vzdušný prostor, řízení letového provozu
  da: luftrum, flyvekontrol
  de: Luftraum, Flugsicherung, Flugverbotszone
  el: εναέριος χώρος, έλεγχος εναέριας κυκλοφορίας
  en: airspace, air traffic control, air traffic management
  es: espacio aéreo, control del tráfico aéreo
  et: õhuruum, lennujuhtimine, lennujuhtimise
  fi: ilmatila, lennonjohto, lennonjohdon
  fr: espace aérien, contrôle aérien
  ga: aerspás, rialú aerthráchta
  hr: zračni prostor, kontrola zračnog prometa
  hu: légtér, légiforgalmi irányítás
  it: spazio aereo, controllo del traffico aereo
  lt: oro erdvė, skrydžių valdymas
  lv: gaisa telpa, gaisa satiksmes vadība
  mt: spazju tal-ajru, kontroll tat-traffiku tal-ajru
  nl: luchtruim, luchtverkeersleiding
  pl: przestrzeń powietrzna, kontrola ruchu lotniczego
  pt: espaço aéreo, controlo de tráfego aéreo
  ro: spațiu aerian, controlul traficului aerian
  sk: vzdušný priestor, riadenie letovej prevádzky
  sl: zračni prostor, kontrola zračnega prometa
  sv: luftrum, flygledning
  see: aviation, drone

drone:
  bg: дрон, безпилотен летателен апарат
  cs: dron, bezpilotní letadlo, bezpilotních letadel
  da: drone, dronebevis, dronepilot
  de: Drohne, unbemanntes Luftfahrzeug, Drohnenführerschein
  el: drone, μη επανδρωμένο αεροσκάφος, ντρόουν, drones, ΣμηΕΑ
  en: drone, UAV, unmanned aircraft, drone pilot, UAS
  es: dron, aeronave no tripulada, piloto de drones, UAS
  et: droon, mehitamata õhusõiduk, drooniluba, drooniloa
  fi: drooni, miehittämätön ilma-alus, drone, ?lennokki, ?lennokin
  fr: drone, aéronef sans équipage, UAV, pilote de drone
  ga: drón, aerárthach gan foireann, dróin
  hr: dron, bespilotna letjelica
  hu: drón, pilóta nélküli légi jármű, drónozás, drónengedély
  it: drone, aeromobile senza pilota, patentino drone, UAS
  lt: dronas, bepilotis orlaivis
  lv: drons, bezpilota gaisa kuģis
  mt: dron, inġenju tal-ajru bla ekwipaġġ, drone
  nl: drone, onbemand luchtvaartuig, drones, dronepiloot
  pl: dron, bezzałogowy statek powietrzny, UAV
  pt: drone, aeronave não tripulada, piloto de drones, VANT
  ro: dronă, aeronavă fără pilot, pilot de dronă
  sk: dron, bezpilotné lietadlo
  sl: dron, brezpilotni zrakoplov
  sv: drönare, obemannat luftfartyg, drönarkort, drönarfoto, UAV
  see: airspace, aviation

taxi:
  bg: ?такси, таксиметров превоз, таксита, таксиметров, Uber, таксиметров шофьор
  cs: taxi, taxislužba, taxík, Uber, Bolt, taxikář, taxislužeb
  da: taxa, taxi, hyrevogn, Uber
  de: Taxi, Taxistand, Fahrdienst, Taxis, Uber, Taxiunternehmen
  el: ταξί, ταξιτζής, πιάτσα ταξί
  en: taxi, cab, ride hailing, Uber, minicab, taxi rank
  es: taxi, VTC, parada de taxi, taxis, Uber, Cabify, taxista
  et: takso, taksopeatus, Bolt, taksofirma
  fi: taksi, Uber, taksitolppa
  fr: taxi, VTC, taxis, Uber, station de taxis, chauffeur VTC
  ga: tacsaí, tacsaithe
  hr: taksi, taksi stajalište, taxi, Uber, Bolt, taksist
  hu: taxi, taxiállomás, taxizni, Bolt taxi
  it: taxi, NCC, Uber, tassista, taxi vicino
  lt: taksi, taksi aikštelė, Bolt, taksistas
  lv: taksometrs, taksi, taksists
  mt: taksi, taxi, cab, Bolt
  nl: taxi, taxistandplaats, taxi's, Uber
  pl: taksówka, taxi, postój taksówek, Uber, Bolt, taksówkarz, taksówek
  pt: táxi, praça de táxis, TVDE, táxis, Uber, ?Bolt, taxista
  ro: taxi, taximetru, taxiuri, Uber, ?Bolt, taximetrist, comandă taxi
  sk: taxi, taxislužba, taxík, Uber, Bolt, taxikár, taxislužieb
  sl: taksi, taksist, taksiji, Uber
  sv: taxi, taxibil, Uber, taxiresa
  see: car, public transport

traffic light:
  bg: светофар
  cs: semafor, světelná signalizace, světelná křižovatka, světelných křižovatek
  da: lyskryds, trafiklys, signalanlæg, trafiklyset, lyssignal, rødt lys
  de: Ampel, Lichtsignalanlage, Verkehrsampel, Ampeln, Ampelschaltung, LSA, Ampelanlage, Fußgängerampel, Fußgängerampeln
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
  nl: verkeerslicht, stoplicht, verkeersregelinstallatie, VRI
  pl: sygnalizacja świetlna, światła drogowe, ?światła, sygnalizator, świateł drogowych
  pt: semáforo, sinal vermelho
  ro: semafor, semafoare, lumină roșie
  sk: semafor, svetelná signalizácia
  sl: semafor, semaforji, semaforizirano križišče
  sv: trafikljus, trafiksignal, rödljus
  see: traffic sign, traffic management

traffic sign:
  bg: пътен знак, пътна маркировка, пътни знаци, знак на пътя
  cs: dopravní značka, dopravní značení, značky dopravní, dopravních značek
  da: færdselstavle, vejskilt, skilte
  de: Verkehrszeichen, Verkehrsschild, Beschilderung, ?Schilder, Straßenschild
  el: πινακίδα σήμανσης, οδική σήμανση, σήματα οδικής κυκλοφορίας, σήματα τροχαίας
  en: traffic sign, road sign, signage, street sign
  es: señal de tráfico, señalización vial, señales viales, señal de stop, señalización vertical
  et: liiklusmärk, liiklusmärgid
  fi: liikennemerkki, kyltti, opastekyltti
  fr: panneau de signalisation, signalisation routière, panneau routier, marquage au sol
  ga: comhartha bóthair, comharthaí bóthair
  hr: prometni znak, prometna signalizacija
  hu: közlekedési tábla, jelzőtábla, KRESZ-tábla
  it: segnale stradale, segnaletica stradale, cartelli stradali, segnaletica verticale
  lt: kelio ženklas
  lv: ceļa zīme, ceļazīme
  mt: sinjal tat-traffiku, sinjal tat-triq
  nl: verkeersbord, bewegwijzering, straatnaambord
  pl: znak drogowy, oznakowanie dróg, ?znaki
  pt: sinal de trânsito, sinalização rodoviária, sinais de trânsito, placa de trânsito, sinal de stop, ?sinalização
  ro: semn de circulație, indicator rutier, marcaje rutiere
  sk: dopravná značka, dopravné značenie, dopravných značiek
  sl: prometni znak, prometna signalizacija
  sv: vägmärke, trafikskylt, skyltar, vägskylt
  see: traffic light, speed limit

speed limit:
  bg: ограничение на скоростта, камера за скорост, радар, скорост на пътя
  cs: rychlostní limit, omezení rychlosti, radar měření rychlosti, radar, rychlost na silnici, měření rychlosti
  da: hastighedsgrænse, fartkontrol, fart, fartgrænse, fotovogn, fartbøde
  de: Tempolimit, Höchstgeschwindigkeit, Geschwindigkeitsbegrenzung, Blitzer, Tempo 30, geblitzt, Radarfalle
  el: όριο ταχύτητας, κάμερα ταχύτητας, όρια ταχύτητας, ραντάρ ταχύτητας
  en: speed limit, speed camera, 30 zone, max speed
  es: límite de velocidad, radar de velocidad, radares, radar de tráfico, zona 30, velocidad máxima
  et: kiiruspiirang, kiiruskaamera, kiirus piirang
  fi: nopeusrajoitus, nopeuskamera, nopeusrajoitukset, peltipoliisi, ylinopeussakko, nopeusvalvonta
  fr: limitation de vitesse, vitesse maximale autorisée, radar routier, zone 30, radars, radar automatique
  ga: luasteorainn, teorainn luais
  hr: ograničenje brzine, nadzorna kamera brzine, radar, brzina na cesti, kamere za brzinu
  hu: sebességkorlátozás, traffipax, sebességhatár, sebességmérés, gyorshajtási bírság
  it: limite di velocità, autovelox fissi, zona 30
  lt: greičio ribojimas, greičio matuoklis, greitis mieste, greičio kamera
  lv: ātruma ierobežojums, fotoradars, ātrums pilsētā, radars
  mt: limitu tal-veloċità, kamera tal-veloċità, speed camera, speed cameras
  nl: snelheidslimiet, maximumsnelheid, flitspaal, 30 km-zone, flitser, snelheidscontrole, snelheidsgrens, snelheidsregime
  pl: ograniczenie prędkości, fotoradar, odcinkowy pomiar prędkości
  pt: limite de velocidade, radar de velocidade, radares, zona 30, velocidade máxima
  ro: limită de viteză, radar de viteză, ?radare, viteză maximă
  sk: rýchlostný limit, obmedzenie rýchlosti, rýchlostný radar, radar, meranie rýchlosti, rýchlosť na ceste
  sl: omejitev hitrosti, merilnik hitrosti, radar, radarji, hitrost na cesti, omejitve
  sv: hastighetsgräns, hastighetsbegränsning, fartkamera, fart, 30-zon, hastighetskamera, fortkörningskamera
  see: road safety, traffic sign

toll:
  bg: пътна такса, тол такса, винетка, тол система, е-винетка
  cs: mýto, mýtné, dálniční známka, známka na dálnici, mýtná brána, dálniční poplatek, dálničních známek
  da: vejafgift, bompenge, brobizz, broafgift, Storebælt pris, roadpricing
  de: Maut, Straßenbenutzungsgebühr, Vignette, Mautgebühr, Autobahnvignette
  el: διόδια, διοδίων τιμές, e-pass
  en: toll, road toll, road pricing, vignette, toll road, motorway toll
  es: peaje, viñeta de autopista, autopista de peaje, telepeaje
  et: teemaks, teekasutustasu, teemaksud
  fi: tietulli, tiemaksu, ruuhkamaksu
  fr: péage, vignette autoroutière, télépéage, prix du péage
  ga: dola bóthair, dolaí, M50
  hr: cestarina, vinjeta, ENC, naplatna kućica
  hu: útdíj, autópálya-matrica, e-matrica, autópályadíj, matrica
  it: pedaggio, pedaggio autostradale, ?vignetta, Telepass, casello
  lt: kelių mokestis, vinjetė, e. tolling, kelių mokesčio, vinječių
  lv: ceļa nodeva, vinjete, ceļu lietošanas nodeva, vinješu
  mt: pedaġġ, nol tat-toroq
  nl: tol, tolheffing, kilometerheffing, wegenvignet, tolweg, vignet, péage
  pl: opłata drogowa, myto, winieta, e-TOLL, płatna autostrada, ?bramki
  pt: portagem, vinheta rodoviária, portagens, Via Verde, pedágio, SCUT
  ro: taxă de drum, rovinietă, taxă de pod, rovignetă, vinietă
  sk: mýto, diaľničná známka, známka na diaľnicu, mýtna brána, diaľničných známok
  sl: cestnina, vinjeta, e-vinjeta, cestninska postaja
  sv: vägavgift, vägtull, trängselskatt, broavgift
  see: motorway, truck

traffic management:
  bg: управление на трафика, интелигентни транспортни системи
  cs: řízení dopravy, dopravní telematika, inteligentní dopravní systémy
  da: trafikstyring, trafikledelse
  de: Verkehrssteuerung, Verkehrsmanagement, Verkehrsleitsystem
  el: διαχείριση κυκλοφορίας, ευφυή συστήματα μεταφορών
  en: traffic management, traffic control, intelligent transport systems, ITS
  es: gestión del tráfico, sistemas inteligentes de transporte
  et: liikluskorraldus, liikluse juhtimine, liikluse juhtimise
  fi: liikenteenohjaus, liikenteenhallinta, älyliikenne, liikenteenohjauksen, älyliikenteen
  fr: gestion du trafic, régulation du trafic, systèmes de transport intelligents
  ga: bainistíocht tráchta
  hr: upravljanje prometom, inteligentni prometni sustavi
  hu: forgalomirányítás, intelligens közlekedési rendszer
  it: gestione del traffico, sistemi di trasporto intelligenti, controllo del traffico
  lt: eismo valdymas, intelektinės transporto sistemos
  lv: satiksmes vadība, satiksmes pārvaldība
  mt: ġestjoni tat-traffiku, sistemi ta' trasport intelliġenti
  nl: verkeersmanagement, verkeersregeling
  pl: zarządzanie ruchem, sterowanie ruchem, inteligentne systemy transportowe
  pt: gestão de tráfego, sistemas inteligentes de transporte
  ro: managementul traficului, gestionarea traficului
  sk: riadenie dopravy, inteligentné dopravné systémy
  sl: upravljanje prometa, vodenje prometa, inteligentni prometni sistemi
  sv: trafikledning, trafikstyrning
  see: traffic, traffic light, traffic count

travel time:
  bg: време за пътуване, време за пристигане
  cs: doba jízdy, cestovní doba, dojezdový čas
  da: rejsetid, køretid
  de: Reisezeit, Fahrzeit, Fahrtdauer
  el: χρόνος διαδρομής, χρόνος ταξιδιού
  en: travel time, journey time, isochrone
  es: tiempo de viaje, tiempo de trayecto, isócrona, duración del trayecto, cuánto se tarda
  et: reisiaeg, sõiduaeg, reisiaja, sõiduaja
  fi: matka-aika, ajoaika, matka-ajan, ajoajan
  fr: temps de parcours, temps de trajet, isochrone, durée du trajet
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
  see: route planning, traffic jam

route planning:
  bg: планиране на маршрут, маршрут, как да стигна, планирай пътуване
  cs: plánování trasy, trasa, vyhledání spojení, jak se dostat, naplánovat cestu, ?spojení
  da: ruteplanlægning, rejseplanlægger, rute, rutevejledning, Rejseplanen, kørselsvejledning
  de: Routenplanung, Routenplaner, Routing, Fahrplanauskunft, Wegbeschreibung, ?Route, ?Routen
  el: σχεδιασμός διαδρομής, διαδρομή, δρομολόγηση, οδηγίες διαδρομής
  en: route planning, journey planner, directions, vehicle routing, route planner, ?route, how to get to
  es: planificación de rutas, planificador de viajes, cálculo de rutas, ?itinerario, ?trayecto, ?rutas, ?ruta
  et: marsruudi planeerimine, reisiplaneerija, teekond, teekonnad, marsruut, trajektoor, marsruudi
  fi: reittisuunnittelu, reittiopas, reitti, reitit, reittihaku, ajo-ohjeet, reittiohjeet
  fr: calcul d'itinéraire, itinéraire, planificateur de trajet, Mappy, plan de route, trajet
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
  sk: plánovanie trasy, vyhľadanie spojenia, trasa, ako sa dostať, naplánovať cestu, ?spojenie
  sl: načrtovanje poti, načrtovalnik poti, ?pot, kako priti do, navodila za pot, prometne povezave
  sv: ruttplanering, reseplanerare, rutt, vägbeskrivning, planera resa
  see: travel time, navigation system

navigation system:
  bg: навигация, навигационна система, GPS за кола
  cs: navigace, navigační systém, GPS do auta
  da: navigationssystem, bilnavigation, GPS i bil, navigator
  de: Navigation, Navigationssystem, Navi
  el: πλοήγηση, σύστημα πλοήγησης, πλοηγός, GPS αυτοκινήτου
  en: navigation system, sat nav, car navigation, GPS for car, Waze
  es: sistema de navegación, navegador GPS, navegador de coche, Waze, GPS para coche
  et: navigatsioon, navigatsioonisüsteem, navi, GPS-seade, navigeerimine, navigeerimise
  fi: navigointi, navigaattori, GPS-navigaattori, navi, navigoinnin
  fr: système de navigation, guidage GPS, Waze, GPS voiture
  ga: córas loingseoireachta
  hr: navigacija, navigacijski sustav, GPS za auto
  hu: navigáció, navigációs rendszer, GPS az autóban, navi
  it: navigazione satellitare, navigatore satellitare, navigatore, navigatore GPS, Waze
  lt: navigacija, navigacijos sistema, navigatorius
  lv: navigācija, navigācijas sistēma, navigators
  mt: sistema ta' navigazzjoni, navigazzjoni
  nl: navigatie, navigatiesysteem, navi, tomtom
  pl: nawigacja, system nawigacji, nawigacja GPS, nawigacja samochodowa
  pt: sistema de navegação, navegação GPS, GPS do carro, Waze, navegador GPS
  ro: sistem de navigație, navigație GPS, Waze, GPS auto
  sk: navigácia, navigačný systém, GPS do auta, navigácií
  sl: navigacija, navigacijski sistem, GPS za avto
  sv: navigationssystem, bilnavigering, navigator, GPS i bilen
  see: route planning, vehicle tracking

fleet management:
  bg: управление на автопарк, автопарк, служебни автомобили
  cs: správa vozového parku, vozový park, firemní auta, flotila
  da: flådestyring, bilflåde, vognpark, firmabiler, bilpark, fleet management
  de: Flottenmanagement, Fuhrpark, Fuhrparkverwaltung, Fahrzeugflotte
  el: διαχείριση στόλου, στόλος οχημάτων, στόλος, fleet management
  en: fleet management, vehicle fleet, telematics, ?fleet, company cars
  es: gestión de flotas, flota de vehículos, ?flotas, gestor de flotas, flota municipal
  et: autopargi haldus, sõidukipark, autopark, fleet management, sõidukipargi, autopargi
  fi: kalustonhallinta, ajoneuvokanta, autokanta, yrityksen autot, työsuhdeautot, ajoneuvokalusto
  fr: gestion de flotte, parc automobile, flotte de véhicules, flotte automobile, flottes, gestionnaire de flotte
  ga: bainistíocht flít, flít feithiclí
  hr: upravljanje voznim parkom, vozni park, službeni auti, flota
  hu: flottakezelés, gépjárműflotta, járműpark, céges autó, flották, cégautó
  it: gestione flotta, parco veicoli, flotta aziendale, ?flotta, auto aziendali
  lt: automobilių parko valdymas, automobilių parkas
  lv: autoparka pārvaldība, autoparks, flotes pārvaldība
  mt: ġestjoni tal-flotta, flotta ta' vetturi
  nl: wagenparkbeheer, wagenpark, vlootbeheer, leaseauto's, bedrijfswagens, fleetmanagement
  pl: zarządzanie flotą, flota pojazdów, flota samochodowa, ?flota, auta służbowe
  pt: gestão de frotas, frota automóvel, ?frota, gestor de frota
  ro: managementul flotei, parc auto, flotă auto, ?flotă, parcuri auto
  sk: správa vozového parku, vozový park, firemné autá, flotila
  sl: upravljanje voznega parka, vozni park, službeni avti, flota
  sv: vagnparkshantering, fordonsflotta, vagnpark, tjänstebilar, företagsbilar, fleet management
  see: vehicle, vehicle tracking, logistics

vehicle tracking:
  bg: проследяване на превозни средства, GPS проследяване
  cs: sledování vozidel, GPS sledování, poloha vozidel, kniha jízd
  da: køretøjssporing, GPS-sporing, spore bil, kørebog, GPS-tracking
  de: Fahrzeugortung, GPS-Ortung, Fahrzeugposition, Sendungsverfolgung, Auto orten, GPS-Tracking
  el: παρακολούθηση οχημάτων, εντοπισμός οχημάτων, GPS οχημάτων, εντοπισμός στόλου
  en: vehicle tracking, GPS tracking, vehicle position, track and trace, car tracker, vehicle tracker
  es: seguimiento de vehículos, localización de vehículos, rastreo GPS, localizador de coches, GPS de vehículos
  et: sõidukite jälgimine, GPS jälgimine, sõidukite jälgimise
  fi: ajoneuvoseuranta, ajoneuvopaikannus, auton paikannus, ajopäiväkirja, GPS-seurantalaite, ajoneuvopaikannuksen
  fr: suivi des véhicules, géolocalisation de véhicules, position des véhicules, tracker GPS
  ga: rianú feithiclí
  hr: praćenje vozila, GPS praćenje, GPS za vozila
  hu: járműkövetés, GPS nyomkövetés, autókövetés, nyomkövető autóba, útnyilvántartás
  it: tracciamento veicoli, localizzazione veicoli, GPS auto, localizzatore auto, antifurto satellitare
  lt: transporto stebėjimas, GPS sekimas
  lv: transportlīdzekļu izsekošana, GPS izsekošana
  mt: traċċar tal-vetturi
  nl: voertuigvolgsysteem, ritregistratie, voertuigpositie, track and trace, auto volgen, gps-tracking
  pl: śledzenie pojazdów, lokalizacja pojazdów, monitoring GPS, GPS w samochodzie, lokalizator samochodu
  pt: localização de veículos, seguimento de veículos, localizador de carro, rastreamento de veículos
  ro: urmărirea vehiculelor, localizare GPS, localizare mașină, GPS pentru mașină, urmărire GPS
  sk: sledovanie vozidiel, poloha vozidiel, kniha jázd, GPS sledovanie
  sl: sledenje vozil, GPS sledenje, potni nalogi vozil, GPS za vozila
  sv: fordonsspårning, fordonsposition, spåra bil, GPS-spårning, körjournal
  see: fleet management, navigation system

bridge:
  bg: пътен мост, мост
  cs: most, mostní objekt, lávka, lávek
  da: bro, vejbro, broer, broåbning, viadukt
  de: Brücke, Brückenbauwerk, Überführung
  el: γέφυρα
  en: road bridge, viaduct, ?bridge, footbridge, flyover
  es: puente, viaducto, pasarela peatonal
  et: sild, viadukt, sillad, viadukti
  fi: silta, ylikulkusilta, ylikulkusillan
  fr: pont, viaduc, ouvrage d'art, passerelle piétonne
  ga: droichead, droichid
  hr: most, vijadukt
  hu: híd, viadukt, hidak, felüljáró, viaduktok
  it: ponte, viadotto, cavalcavia
  lt: tiltas, viadukas
  lv: tilts, viadukts
  mt: pont
  nl: brug, viaduct, bruggen, brugopening
  pl: most, wiadukt, kładka, kładek
  pt: ponte, viaduto, passagem pedonal
  ro: pod, viaduct, poduri, ?pasaj
  sk: most, lávka, lávok
  sl: most, viadukt, mostovi, brv
  sv: bro, vägbro, broar, broöppning, viadukt
  see: road, tunnel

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
  see: road, bridge

pedestrian:
  bg: пешеходец, пешеходна пътека, тротоар, пешеходци, зебра, пешеходен, пешеходни
  cs: chodec, přechod pro chodce, chodník, chodci, přechod
  da: fodgænger, fortov, gående, gangsti, fodgængerfelt
  de: Fußgänger, Gehweg, Zebrastreifen, Fußverkehr, zu Fuß, Fußweg, Bürgersteig
  el: πεζός, πεζοδρόμιο, διάβαση πεζών, πεζοδρόμια
  en: pedestrian, pavement, sidewalk, pedestrian crossing, walkway, zebra crossing
  es: peatón, acera, paso de peatones, peatonal, aceras, paso de cebra
  et: jalakäija, kõnnitee, ülekäigurada, ülekäigurajad, jalgtee
  fi: jalankulkija, jalkakäytävä, suojatie, kävely, kävellä, kävelytie, suojateiden
  fr: piéton, trottoir, passage piéton, zone piétonne, marche à pied
  ga: coisí, cosán coisithe, coisithe, cosáin, trasrian
  hr: pješak, nogostup, pješački prijelaz, pješaci, ?zebra, pločnik, pločnici
  hu: gyalogos, járda, gyalogátkelőhely, gyalogút, ?zebra, gyaloglás, gyalogutak
  it: pedone, marciapiede, attraversamento pedonale, pedonale, strisce pedonali, zona pedonale
  lt: pėstysis, šaligatvis, pėsčiųjų perėja, perėja
  lv: gājējs, ietve, gājēju pāreja, trotuārs
  mt: pedestri, bankina, zebra crossing, pedestrijani
  nl: voetganger, trottoir, stoep, zebrapad, voetpad, te voet
  pl: pieszy, chodnik, przejście dla pieszych, ?pasy, piesi
  pt: peão, passeio pedonal, passadeira, peões, ?passeios, pedonal, pedestre
  ro: pieton, trotuar, trecere de pietoni, trotuare, pietonal, zonă pietonală, zebră
  sk: chodec, chodník, priechod pre chodcov, chodci, priechod
  sl: pešec, pločnik, prehod za pešce, pešci, ?zebra
  sv: fotgängare, trottoar, övergångsställe, gående, gångväg, gångbana, gångtrafikant
  see: road, road safety

motorcycle:
  bg: мотоциклет, мотопед, мотор, скутер, моторист
  cs: motocykl, motorka, moped, skútr, motorkář, motorek
  da: motorcykel, knallert, motorcykler, scooter, MC
  de: Motorrad, Moped, Kraftrad, Mofa, Motorroller, Motorräder, Krafträder
  el: μοτοσυκλέτα, μοτοποδήλατο, μοτοσικλέτα, σκούτερ, ?μηχανάκι
  en: motorcycle, motorbike, moped, scooter, biker
  es: motocicleta, ciclomotor, moto, scooter, motero
  et: mootorratas, mopeed, mootorrattad, mopo, tsikkel, roller
  fi: moottoripyörä, mopo, skootteri, prätkä
  fr: moto, motocyclette, cyclomoteur, motos, scooter, motard, deux-roues
  ga: gluaisrothar, móipéid, gluaisrothair
  hr: motocikl, moped, skuter, motorist, ?motor
  hu: motorkerékpár, moped, robogó, motoros, mopedek
  it: motocicletta, moto, ciclomotore, scooter, motorino, motociclista, moto usate, motocicli, motoveicoli
  lt: motociklas, mopedas, motoroleris
  lv: motocikls, mopēds, motorollers, moto
  mt: mutur, muturetta, motorcycle
  nl: motorfiets, bromfiets, brommer, motorrijder, scooter, motorfietsen, snorfiets
  pl: motocykl, motorower, ?motor, skuter, motocyklista, motocykliści
  pt: motociclo, mota, ciclomotor, scooter
  ro: motocicletă, moped, moto, motociclist, scuter, motoretă
  sk: motocykel, motorka, moped, skúter, motorkár, motoriek, skútru
  sl: motorno kolo, motocikel, moped, motoristi, skuter, ?motor
  sv: motorcykel, moped, motorcyklar, MC, skoter
  see: vehicle, electric scooter

electric scooter:
  bg: електрическа тротинетка, тротинетка
  cs: elektrokoloběžka, koloběžka, elektrické koloběžky, koloběžek, elektrických koloběžek
  da: elløbehjul, løbehjul, elscooter, udlejningsløbehjul, el-løbehjul
  de: E-Scooter, E-Roller, Elektroroller, Tretroller, E-Scooter-Verleih, Elektro-Scooter
  el: ηλεκτρικό πατίνι, πατίνι, scooter
  en: electric scooter, e-scooter, kick scooter, micromobility, scooter sharing
  es: patinete eléctrico, patinete, micromovilidad, VMP, alquiler de patinetes
  et: elektritõukeratas, tõukeratas, elektritõuksid, tõuks, tõuksid, elektritõukeratta, tõukeratta
  fi: sähköpotkulauta, potkulauta, sähköpotkulaudat, skuutti, vuokrapotkulauta
  fr: trottinette électrique, trottinette, micromobilité, gyroroue
  ga: scútar leictreach, scútair leictreacha, scútar
  hr: električni romobil, romobil
  hu: elektromos roller, roller, e-roller
  it: monopattino elettrico, monopattino, micromobilità
  lt: elektrinis paspirtukas, paspirtukas
  lv: elektroskrejritenis, skrejritenis, skūteris
  mt: skuter elettriku, skuters, scooter
  nl: elektrische step, deelstep, deelscooter, e-step, elektrische scooter, ?step
  pl: hulajnoga elektryczna, hulajnoga
  pt: trotinete elétrica, trotinete, micromobilidade, patinete
  ro: trotinetă electrică, trotinetă
  sk: elektrická kolobežka, kolobežka, elektrických kolobežiek, kolobežiek
  sl: električni skiro, skiro, skiroji, električni skiroji
  sv: elsparkcykel, sparkcykel, elsparkcyklar, elscooter, hyrsparkcykel, elskoter, sparkcyklar
  see: bike sharing, motorcycle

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
  fr: conduite autonome, véhicule autonome, voiture autonome, voiture sans conducteur, navette autonome
  ga: tiomáint uathrialach, feithicil uathrialach
  hr: autonomna vožnja, autonomno vozilo, samovozeći automobil, auto bez vozača
  hu: önvezető autó, autonóm vezetés, önvezető jármű, önvezetés
  it: guida autonoma, veicolo autonomo, auto a guida autonoma, auto autonoma, auto senza conducente
  lt: autonominis vairavimas, savavaldis automobilis, savaeigis automobilis, autopilotas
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

connected vehicle:
  bg: свързан автомобил, данни от превозни средства
  cs: připojené vozidlo, data z vozidel, připojených vozidel
  da: forbundet køretøj, køretøjsdata
  de: vernetztes Fahrzeug, Fahrzeugdaten, Car2X
  el: συνδεδεμένο όχημα, δεδομένα οχήματος
  en: connected vehicle, connected car, vehicle data, V2X
  es: vehículo conectado, coche conectado, datos del vehículo
  et: ühendatud sõiduk, sõidukiandmed
  fi: verkottunut ajoneuvo, ajoneuvodata, ajoneuvotiedot
  fr: véhicule connecté, voiture connectée, données du véhicule
  ga: feithicil nasctha
  hr: povezano vozilo, podaci o vozilu
  hu: összekapcsolt jármű, járműadatok
  it: veicolo connesso, auto connessa, dati del veicolo
  lt: susietoji transporto priemonė, transporto priemonių duomenys
  lv: savienots transportlīdzeklis, transportlīdzekļu dati
  mt: vettura konnessa, data tal-vettura
  nl: verbonden voertuig, connected car, voertuigdata
  pl: pojazd połączony, dane pojazdu
  pt: veículo conectado, dados do veículo, carro conectado
  ro: vehicul conectat, date despre vehicule
  sk: prepojené vozidlo, údaje o vozidle, prepojených vozidiel
  sl: povezano vozilo, podatki o vozilu
  sv: uppkopplat fordon, uppkopplad bil, fordonsdata
  see: autonomous driving, vehicle

mobility as a service:
  bg: мобилност като услуга, мултимодално пътуване
  cs: mobilita jako služba, multimodální doprava
  da: mobilitet som en tjeneste, multimodal rejse
  de: Mobilitätsplattform, Mobilitätsdienst, multimodale Mobilität, MaaS
  el: κινητικότητα ως υπηρεσία, πολυτροπικές μεταφορές
  en: mobility as a service, MaaS, multimodal travel, mobility hub
  es: movilidad como servicio, transporte multimodal, MaaS
  et: liikuvus teenusena, multimodaalne reis
  fi: liikkuminen palveluna, matkaketju, MaaS
  fr: mobilité servicielle, mobilité multimodale, MaaS
  ga: soghluaisteacht mar sheirbhís
  hr: mobilnost kao usluga, multimodalni prijevoz
  hu: mobilitás mint szolgáltatás, multimodális közlekedés
  it: mobilità come servizio, trasporto multimodale, MaaS
  lt: judumas kaip paslauga, daugiarūšis transportas
  lv: mobilitāte kā pakalpojums, multimodāls transports
  mt: mobbiltà bħala servizz, trasport multimodali
  nl: mobiliteit als dienst, MaaS, multimodaal vervoer, mobiliteitshub
  pl: mobilność jako usługa, transport multimodalny
  pt: mobilidade como serviço, transporte multimodal
  ro: mobilitate ca serviciu, transport multimodal
  sk: mobilita ako služba, multimodálna doprava
  sl: mobilnost kot storitev, multimodalni prevoz
  sv: mobilitet som tjänst, kombinerad mobilitet
  see: mobility, public transport, car sharing

commuting:
  bg: пътуване до работа, ежедневно пътуване, път до работа
  cs: dojížďka, dojíždění do práce, dojíždění, cesta do práce
  da: pendling, pendler, rejse til arbejde
  de: Pendler, Arbeitsweg, Pendelverkehr, Pendlerströme, pendeln, Weg zur Arbeit, Einpendler, Auspendler
  el: μετακίνηση προς την εργασία, καθημερινή μετακίνηση
  en: commuting, commuter, travel to work
  es: desplazamiento al trabajo, movilidad cotidiana, movilidad laboral diaria, ir al trabajo, desplazamientos laborales, plan de movilidad laboral
  et: pendelränne, tööle sõitmine
  fi: työmatka, pendelöinti, työmatkaliikenne, pendelöijä, työmatkalainen, pendelöinnin, työmatkaliikenteen
  fr: trajet domicile-travail, navetteur, mobilité pendulaire, forfait mobilités durables
  ga: comaitéireacht, comaitéir, comaitéirí
  hr: putovanje na posao, dnevne migracije, put na posao
  hu: ingázás, ingázó, ingázni, munkába járás
  it: pendolarismo, pendolare, spostamento casa-lavoro, mobility manager, casa lavoro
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

travel behaviour:
  bg: транспортно поведение, матрица на пътуванията
  cs: dopravní chování, dělba přepravní práce
  da: rejsevaner, transportvaneundersøgelse
  de: Mobilitätsverhalten, Modal Split, Verkehrsmittelwahl, Bewegungsdaten
  el: συμπεριφορά μετακίνησης, έρευνα μετακινήσεων
  en: travel behaviour, modal split, travel survey, origin-destination matrix
  es: hábitos de movilidad, reparto modal, encuesta de movilidad
  et: liikumisharjumused, liikumisuuring
  fi: liikkumistottumukset, kulkutapajakauma, henkilöliikennetutkimus, henkilöliikennetutkimuksen
  fr: comportement de déplacement, part modale, enquête déplacements, enquête mobilité, EMC2, déplacements
  ga: iompar taistil, suirbhé taistil
  hr: prometne navike, modalna raspodjela
  hu: utazási szokások, közlekedési munkamegosztás
  it: abitudini di spostamento, ripartizione modale, indagine sulla mobilità
  lt: keliavimo įpročiai, kelionių tyrimas
  lv: pārvietošanās paradumi, mobilitātes aptauja
  mt: drawwiet tal-ivvjaġġar, stħarriġ dwar l-ivvjaġġar
  nl: reisgedrag, modal split, verplaatsingsgedrag
  pl: zachowania komunikacyjne, podział modalny, badanie ruchu
  pt: hábitos de mobilidade, repartição modal, inquérito à mobilidade
  ro: comportament de călătorie, repartiție modală
  sk: dopravné správanie, deľba prepravnej práce
  sl: potovalne navade, anketa o mobilnosti
  sv: resvanor, resvaneundersökning, färdmedelsfördelning
  see: commuting, mobility, traffic count

transport planning:
  bg: транспортно планиране, план за мобилност
  cs: dopravní plánování, plán udržitelné mobility
  da: trafikplanlægning, mobilitetsplan
  de: Verkehrsplanung, Verkehrsmodell, Mobilitätskonzept
  el: σχεδιασμός μεταφορών, σχέδιο βιώσιμης κινητικότητας, ΣΒΑΚ
  en: transport planning, transport model, SUMP, sustainable mobility plan
  es: planificación del transporte, plan de movilidad sostenible, planes de movilidad
  et: transpordi planeerimine, liikuvuskava
  fi: liikennesuunnittelu, liikennemalli
  fr: planification des transports, plan de mobilité, plan de déplacements urbains, PDU, plan de déplacement, PDE
  ga: pleanáil iompair
  hr: prometno planiranje, plan održive mobilnosti
  hu: közlekedéstervezés, fenntartható mobilitási terv
  it: pianificazione dei trasporti, piano urbano della mobilità, PUMS
  lt: transporto planavimas, darnaus judumo planas
  lv: transporta plānošana, mobilitātes plāns
  mt: ippjanar tat-trasport
  nl: verkeersplanning, verkeersmodel, mobiliteitsplan
  pl: planowanie transportu, plan zrównoważonej mobilności, model ruchu
  pt: planeamento de transportes, plano de mobilidade
  ro: planificarea transporturilor, plan de mobilitate urbană, PMUD
  sk: dopravné plánovanie, plán udržateľnej mobility
  sl: prometno načrtovanje, celostna prometna strategija
  sv: trafikplanering, trafikmodell, trafikplan
  see: transport, traffic, travel behaviour

low-emission zone:
  bg: нискоемисионна зона, зона с ниски емисии
  cs: nízkoemisní zóna
  da: miljøzone, lavemissionszone
  de: Umweltzone, Dieselfahrverbot, Umweltplakette
  el: ζώνη χαμηλών εκπομπών, δακτύλιος κυκλοφορίας
  en: low-emission zone, LEZ, clean air zone, emission zone, congestion charge
  es: zona de bajas emisiones, ZBE, ZBE Madrid, Madrid Central, etiqueta ambiental
  et: madala heitega tsoon, vähese heite tsoon
  fi: vähäpäästöinen alue, ympäristövyöhyke
  fr: zone à faibles émissions, ZFE, vignette Crit'Air, Crit'Air, vignette Critair
  ga: crios astaíochtaí ísle
  hr: zona niskih emisija
  hu: alacsony kibocsátású övezet
  it: zona a basse emissioni, zona a traffico limitato, ZTL varchi, blocco del traffico
  lt: mažos taršos zona
  lv: zemo emisiju zona
  mt: żona b'emissjonijiet baxxi
  nl: milieuzone, lage-emissiezone, zero-emissiezone
  pl: strefa czystego transportu, strefa niskiej emisji
  pt: zona de emissões reduzidas, ZER, zona sem carros
  ro: zonă cu emisii reduse, vinieta Oxigen
  sk: nízkoemisná zóna
  sl: nizkoemisijsko območje, okoljska cona
  sv: miljözon, lågutsläppszon
  see: traffic, car

rail freight:
  bg: железопътен товарен превоз, товарен влак, интермодален транспорт
  cs: železniční nákladní doprava, nákladní vlak, kombinovaná doprava
  da: jernbanegods, godstog, kombineret transport
  de: Schienengüterverkehr, Güterzug, kombinierter Verkehr, Güterterminal
  el: σιδηροδρομικές εμπορευματικές μεταφορές, εμπορική αμαξοστοιχία, συνδυασμένες μεταφορές
  en: rail freight, freight train, intermodal transport, freight terminal
  es: transporte ferroviario de mercancías, tren de mercancías, transporte intermodal
  et: raudteekaubavedu, kaubarong, ühendvedu, raudteekaubaveo, ühendveo
  fi: rautateiden tavaraliikenne, tavarajuna, yhdistetyt kuljetukset
  fr: fret ferroviaire, train de marchandises, transport combiné
  ga: lasta iarnróid, traein lastais
  hr: željeznički prijevoz tereta, teretni vlak, intermodalni prijevoz
  hu: vasúti áruszállítás, tehervonat, kombinált fuvarozás, tehervonatok
  it: trasporto ferroviario merci, treno merci, trasporto intermodale
  lt: krovinių vežimas geležinkeliu, krovininis traukinys, intermodalinis transportas
  lv: dzelzceļa kravu pārvadājumi, kravas vilciens, intermodālie pārvadājumi
  mt: trasport ferrovjarju tal-merkanzija, trasport intermodali
  nl: spoorgoederenvervoer, goederentrein, intermodaal vervoer
  pl: kolejowy transport towarowy, pociąg towarowy, transport intermodalny
  pt: transporte ferroviário de mercadorias, comboio de mercadorias, transporte intermodal
  ro: transport feroviar de marfă, tren de marfă, transport intermodal
  sk: železničná nákladná doprava, nákladný vlak, kombinovaná doprava
  sl: železniški tovorni promet, tovorni vlak, kombinirani prevoz
  sv: järnvägsgods, godståg, kombinerad transport
  see: freight transport, railway

rolling stock:
  bg: подвижен състав, локомотив, вагон
  cs: kolejová vozidla, lokomotiva, železniční vůz, vagon, kolejových vozidel
  da: rullende materiel, lokomotiv, togvogn
  de: Schienenfahrzeug, Lokomotive, Waggon, Lok, Triebwagen
  el: τροχαίο υλικό, μηχανή τρένου, βαγόνι
  en: rolling stock, locomotive, railway wagon, carriages, train carriages
  es: material rodante, locomotora, vagón
  et: veerem, vedur, vagun
  fi: liikkuva kalusto, veturi, junavaunu
  fr: matériel roulant, locomotive, wagon
  ga: rothstoc, inneall traenach
  hr: željeznička vozila, lokomotiva, vagon
  hu: vasúti jármű, mozdony, vasúti kocsi
  it: materiale rotabile, locomotiva, vagone, carrozze
  lt: riedmenys, lokomotyvas, vagonas
  lv: ritošais sastāvs, lokomotīve, vagons
  mt: vetturi ferrovjarji, lokomotiva, vagun
  nl: rollend materieel, locomotief, treinwagon, locomotieven
  pl: tabor kolejowy, lokomotywa, wagon
  pt: material circulante, locomotiva, vagão, carruagens, vagões
  ro: material rulant, locomotivă, vagon, vagoane, rame de metrou
  sk: koľajové vozidlá, lokomotíva, železničný vozeň, rušeň, vagón
  sl: železniška vozila, lokomotiva, vagon
  sv: rullande materiel, lok, järnvägsvagn
  see: train, railway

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
  bg: кръстовище, кръгово кръстовище, кръгово движение, кръстовища
  cs: křižovatka, kruhový objezd, kruháč, křižovatek
  da: vejkryds, rundkørsel, kryds, rundkørsler, vejkrydset
  de: Kreuzung, Straßenkreuzung, Kreisverkehr, ?Knotenpunkt, Kreisel
  el: διασταύρωση, κυκλικός κόμβος, κόμβος
  en: road junction, intersection, crossroads, roundabout, ?junction
  es: cruce de carreteras, intersección vial, rotonda, glorieta, ?cruces, intersección, cruces de calles
  et: ristmik, ringristmik
  fi: risteys, liikenneympyrä, risteykset, kiertoliittymä, risteyden
  fr: carrefour, rond-point, giratoire, croisement
  ga: acomhal bóithre, timpeallán
  hr: raskrižje, križanje, kružni tok, rotor
  hu: útkereszteződés, körforgalom, kereszteződés, körforgalmak
  it: incrocio, intersezione stradale, rotatoria, rotonda stradale, rotonda
  lt: sankryža, žiedinė sankryža, žiedas kelyje
  lv: krustojums, rotācijas aplis, aplis
  mt: salib it-toroq, roundabout, roundabouts
  nl: kruispunt, kruising, rotonde, rotondes
  pl: skrzyżowanie, rondo
  pt: cruzamento, interseção rodoviária, rotunda, entroncamento, rotatória
  ro: intersecție, sens giratoriu, giratoriu, sensuri giratorii, răscruce
  sk: križovatka, kruhový objazd, kruháč, križovatiek
  sl: križišče, krožišče, rondo
  sv: korsning, vägkorsning, cirkulationsplats, rondell
  see: road, traffic light

road condition:
  bg: състояние на пътя, дупки по пътя, дупка, дупка на пътя, пътни условия
  cs: stav vozovky, výtluk, sjízdnost silnic, díra v silnici
  da: vejtilstand, hul i vejen, vejbelægning, slaghul
  de: Straßenzustand, Schlagloch, Fahrbahn, Straßenschäden
  el: κατάσταση οδοστρώματος, λακκούβα, οδόστρωμα
  en: road condition, road surface, pothole, pavement condition, asphalt, damaged road, road damage
  es: estado de la carretera, estado del firme, bache, asfalto, firme de carretera
  et: tee seisukord, teeolud, teeauk, löökauk
  fi: tien kunto, päällyste, kuoppa tiessä, ajokeli, kuopat tiessä, reikä tiessä, tiekunto
  fr: état des routes, chaussée, nid-de-poule, trou dans chaussée, routes verglacées
  ga: riocht an bhóthair, poll bóthair
  hr: stanje na cestama, stanje kolnika, udarna rupa, rupa na cesti
  hu: útállapot, kátyú, burkolatállapot, kátyúk, úthiba, útburkolat, útállapotok
  it: stato delle strade, buca stradale, manto stradale, ?buche, buche stradali, ?asfalto, ?buca
  lt: kelio būklė, kelio danga, duobė kelyje, duobės
  lv: ceļa stāvoklis, ceļa segums, bedre ceļā, bedres
  mt: kundizzjoni tat-triq, ħofra fit-triq, ħofor
  nl: wegdek, staat van de weg, gat in de weg, ?kuil, gaten in weg, wegdekschade
  pl: stan nawierzchni, stan drogi, dziura w jezdni, dziury w drodze, ?dziura, nawierzchnia
  pt: estado das estradas, pavimento rodoviário, buraco na estrada, ?buracos, asfalto, piso da estrada, ?pavimento
  ro: starea drumurilor, groapă în asfalt, carosabil, gropi, gropi în asfalt, asfalt, groapă
  sk: stav vozovky, zjazdnosť ciest, výtlk, diera na ceste
  sl: stanje cest, stanje vozišča, udarna jama, luknja na cesti
  sv: väglag, vägens skick, potthål, vägbeläggning, potthål i gatan, gropar i vägen
  see: road, road maintenance

road maintenance:
  bg: поддръжка на пътищата, зимно поддържане, снегопочистване, снегорин, почистване на сняг, опесъчаване
  cs: údržba silnic, zimní údržba, úklid sněhu, posyp, pluh, odklízení sněhu, sypání
  da: vejvedligeholdelse, vintertjeneste, snerydning, saltning, snerydde, vintervej, asfaltarbejde
  de: Straßenunterhalt, Winterdienst, Straßenmeisterei, Räumdienst, Räum- und Streudienst, Schneeräumung, Straßenreparatur
  el: συντήρηση οδών, αποχιονισμός, αλάτι στους δρόμους, συντήρηση δρόμων
  en: road maintenance, winter service, snow clearing, gritting, snow plough, road repair, road salt
  es: mantenimiento de carreteras, vialidad invernal, conservación de carreteras, sal para nieve
  et: teehoole, teehooldus, lumekoristus, talihoole, lumetõrje, lumekoristusteenus, teede hooldus
  fi: teiden kunnossapito, talvikunnossapito, lumenauraus, auraus, hiekoitus, lumityöt, suolaus
  fr: entretien routier, viabilité hivernale, déneigement, salage, entretien des routes, chasse-neige, saler les routes
  ga: cothabháil bóithre, gritáil bóithre
  hr: održavanje cesta, zimska služba, čišćenje snijega, ralica, posipanje soli
  hu: útkarbantartás, útfenntartás, hóeltakarítás, hókotró, sózás, útszórás, kátyúzás
  it: manutenzione stradale, piano neve, sgombero neve, spazzaneve, spargisale, asfaltatura, manutenzione strade
  lt: kelių priežiūra, sniego valymas, gatvių barstymas, sniegas gatvėse
  lv: ceļu uzturēšana, sniega tīrīšana, ielu kaisīšana, sniega izvešana
  mt: manutenzjoni tat-toroq
  nl: wegonderhoud, gladheidsbestrijding, strooiroute, ?strooien, strooiwagen, sneeuwruimen
  pl: utrzymanie dróg, zimowe utrzymanie dróg, odśnieżanie, odśnieżanie ulic, ?pług, posypywanie
  pt: manutenção de estradas, conservação rodoviária, alcatroar, limpa-neves, repavimentação
  ro: întreținerea drumurilor, deszăpezire, utilaje de deszăpezire, plombare gropi, asfaltări, material antiderapant
  sk: údržba ciest, zimná údržba, odpratávanie snehu, posyp, pluh, odhŕňanie snehu
  sl: vzdrževanje cest, zimska služba, pluženje snega, pluženje, posipanje, čiščenje snega
  sv: vägunderhåll, vinterväghållning, snöröjning, plogning, snöplogning, halkbekämpning, sandning
  see: road condition, road works

traffic offence:
  bg: пътно нарушение, глоба, фиш за паркиране, фиш, глоба за скорост, скоба
  cs: dopravní přestupek, pokuta za parkování, botička, přestupky, pokuta za rychlost, botiček
  da: færdselsforseelse, parkeringsbøde, parkeringsafgift, p-bøde, p-afgift, klip i kørekortet
  de: Verkehrsverstoß, Strafzettel, Bußgeld, Verkehrsordnungswidrigkeit, Strafzettel bezahlen, Knöllchen, Parkstrafe
  el: τροχαία παράβαση, κλήση τροχαίας, ?κλήση, τροχαία κλήση
  en: traffic offence, parking fine, traffic fine, speeding, parking ticket, speeding ticket, penalty points
  es: infracción de tráfico, multa de tráfico, multa por aparcar, exceso de velocidad
  et: liiklusrikkumine, parkimistrahv, viivistasu, kiirusetrahv, parkimise trahv, liiklusrikkumise
  fi: liikennerikkomus, pysäköintivirhemaksu, ylinopeus, parkkisakko, pysäköintivirhe, liikennerikkomuksen, ylinopeuden
  fr: infraction routière, contravention, excès de vitesse, PV de stationnement, amende routière, amende stationnement, ANTAI
  ga: cion tráchta, fíneáil pháirceála, pointí pionóis, fíneáil luais
  hr: prometni prekršaj, kazna za parkiranje, kazna za brzinu, prekršaji
  hu: közlekedési szabálysértés, parkolási bírság, gyorshajtás, parkolási büntetés, mikuláscsomag, közlekedési bírság, gyorshajtásért bírság
  it: infrazione stradale, multa stradale, contravvenzione, multa per divieto, verbale multa, eccesso di velocità
  lt: kelių eismo pažeidimas, bauda už parkavimą, baudos už greitį, KET pažeidimas, parkavimo bauda
  lv: ceļu satiksmes pārkāpums, stāvvietas sods, ātruma pārsniegšana, sods par ātrumu, sods par stāvvietu
  mt: kontravenzjoni tat-traffiku, multa tat-traffiku, LESA, kontravenzjonijiet, multa tal-parkeġġ
  nl: verkeersovertreding, verkeersboete, parkeerboete, verkeersboetes, CJIB, parkeerboetes
  pl: wykroczenie drogowe, mandat drogowy, mandat za prędkość
  pt: infração de trânsito, multa de trânsito, coima de trânsito, multa de estacionamento, excesso de velocidade, multa de carro, contraordenação rodoviária
  ro: contravenție rutieră, amendă de circulație, amenzi de circulație, amendă de parcare, depășirea vitezei, amendă radar, amenzi auto
  sk: dopravný priestupok, pokuta za parkovanie, papuča, priestupky, pokuta za rýchlosť
  sl: prometni prekršek, kazen za parkiranje, kazen za hitrost, prekrški, prometni prekrški
  sv: trafikförseelse, parkeringsbot, fortkörning, p-bot, fortkörningsböter
  see: parking, speed limit, road safety

parking permit:
  bg: синя зона, зона за платено паркиране, абонамент за паркиране, зелена зона, паркоматен, платено паркиране, паркометър
  cs: parkovací oprávnění, parkovací zóna, rezidentní parkování, parkovací automat, modré zóny, rezident
  da: parkeringstilladelse, beboerparkering, parkeringszone, beboerlicens, parkeringslicens, p-licens, betalingsparkering
  de: Anwohnerparken, Bewohnerparken, Parkausweis, Parkzone, Parkpickerl, Anwohnerparkausweis
  el: άδεια στάθμευσης, στάθμευση κατοίκων, ελεγχόμενη στάθμευση, κάρτα στάθμευσης, κάρτα μόνιμου κατοίκου
  en: parking permit, resident parking, parking zone, parking meter, parking disc
  es: tarjeta de residente, zona azul, parquímetro, tarjeta de estacionamiento, zona verde aparcamiento, tarjeta de aparcamiento, zona ORA
  et: parkimisluba, parkimistsoon, elanikuparkimine, parkimisloa, elanikuparkimise
  fi: pysäköintilupa, asukaspysäköinti, pysäköintivyöhyke, pysäköintitunnus, asukaspysäköintitunnus, parkkikiekko, pysäköintiluvat
  fr: stationnement résidentiel, horodateur, zone de stationnement, carte de stationnement, abonnement stationnement, zone bleue, macaron résident
  ga: cead páirceála, disc pháirceála
  hr: povlaštena parkirališna karta, parkirna zona, parkirni sat, povlaštena karta, parkiralište stanara, naplata parkiranja
  hu: parkolási engedély, parkolási zóna, parkolóóra, lakossági parkolás, parkolóórák, várakozási engedély
  it: permesso di sosta, strisce blu, parcometro, pass residenti, sosta residenti, abbonamento parcheggio, parchimetro
  lt: parkavimo leidimas, rinkliavos zona, parkomatas, gyventojo parkavimo leidimas, m.Parking
  lv: stāvvietas atļauja, maksas stāvvietu zona
  mt: permess tal-parkeġġ, żona ta' parkeġġ
  nl: parkeervergunning, blauwe zone, parkeerautomaat, parkeerzone, bewonerskaart, bezoekersparkeren, betaald parkeren
  pl: strefa płatnego parkowania, abonament parkingowy, parkomat, płatne parkowanie, strefa parkowania, SPP
  pt: dístico de residente, parquímetro, zona de estacionamento, dístico, cartão de residente, zona azul, estacionamento para residentes
  ro: abonament de parcare, parcare de reședință, parcometru, loc de parcare rezident, parcare rezidenți, loc de parcare la bloc
  sk: parkovacia karta, rezidentské parkovanie, parkovacia zóna, parkovací automat, parkovacia politika, rezident
  sl: parkirna dovolilnica, modra cona, parkomat, bele cone, parkirna ura, abonma za parkiranje
  sv: parkeringstillstånd, boendeparkering, parkeringszon, boendeparkeringstillstånd, p-tillstånd, parkeringskort, betalparkering
  see: parking

park and ride:
  bg: буферен паркинг, паркирай и пътувай, P+R
  cs: záchytné parkoviště, parkoviště P+R, P+R
  da: parkér og rejs, pendlerparkering, pendlerplads
  de: Park-and-Ride, Pendlerparkplatz, P+R, Park & Ride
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
  nl: transferium, P+R terrein, P+R
  pl: parkuj i jedź, parking P+R, P+R
  pt: parque dissuasor, parque de interface, park and ride
  ro: parcare park and ride, parcare de transfer
  sk: záchytné parkovisko, P+R
  sl: parkiraj in se pelji, P+R
  sv: infartsparkering, pendlarparkering
  see: parking, public transport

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
  nl: fietsenstalling, fietsparkeren, fietsenrek, fietsparking, fietsbeugel, fietsnietjes
  pl: parking rowerowy, stojak rowerowy
  pt: estacionamento de bicicletas, bicicletário, suporte para bicicletas
  ro: parcare pentru biciclete, rastel de biciclete, rasteluri, parcări pentru biciclete
  sk: parkovanie bicyklov, stojan na bicykle
  sl: parkirišče za kolesa, kolesarnica, stojalo za kolesa
  sv: cykelparkering, cykelställ, cykelgarage
  see: bicycle, parking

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
  fr: vélo électrique, VAE, vélos électriques, e-bike, VTTAE
  ga: rothar leictreach
  hr: električni bicikl, e-bicikl
  hu: elektromos kerékpár, pedelec, e-bike, elektromos bicikli
  it: bici elettrica, bicicletta a pedalata assistita, e-bike, ebike, bicicletta elettrica
  lt: elektrinis dviratis, elektriniai dviračiai
  lv: elektriskais velosipēds, elektrovelosipēds, elektriskie velosipēdi
  mt: rota elettrika
  nl: elektrische fiets, e-bike, elektrische fietsen, e-bikes, speedpedelec
  pl: rower elektryczny, e-bike
  pt: bicicleta elétrica, ebike
  ro: bicicletă electrică, e-bike
  sk: elektrobicykel, elektrobicykle, e-bike
  sl: električno kolo, e-kolo, električna kolesa
  sv: elcykel, elcyklar, elassisterad cykel
  see: bicycle, electric scooter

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
  de: Schwertransport, Großraumtransport, Schwerlastverkehr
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
  nl: exceptioneel vervoer, zwaar transport
  pl: transport ponadgabarytowy, pojazd nienormatywny
  pt: transporte excecional
  ro: transport agabaritic
  sk: nadrozmerný náklad, nadrozmerná preprava
  sl: izredni prevoz
  sv: tungtransport, dispenstransport
  see: truck, freight transport

cold chain:
  bg: хладилна верига, хладилен транспорт
  cs: chladírenský řetězec, chlazená přeprava
  da: kølekæde, køletransport
  de: Kühlkette, Kühltransport
  el: ψυκτική αλυσίδα, μεταφορά υπό ψύξη
  en: cold chain, refrigerated transport
  es: cadena de frío, transporte refrigerado, camión frigorífico, transporte frigorífico
  et: külmaahel, külmvedu, külmveo
  fi: kylmäketju, kylmäkuljetus, kylmäkuljetuksen
  fr: chaîne du froid, transport frigorifique, camion frigorifique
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

used car:
  bg: употребяван автомобил, кола втора ръка, автокъща, коли втора употреба, mobile.bg
  cs: ojeté auto, ojetý vůz, autobazar, ojetina, bazar aut
  da: brugtbil, bilforhandler, brugte biler, købe bil, Bilbasen
  de: Gebrauchtwagen, Autohaus, Neuwagen, Autohändler, Auto kaufen, Gebrauchtwagenmarkt
  el: μεταχειρισμένο αυτοκίνητο, αντιπροσωπεία αυτοκινήτων, μεταχειρισμένα αμάξια
  en: used car, car dealer, second-hand car, buy a car, car dealership, sell my car
  es: coche de segunda mano, coche usado, concesionario de coches, coches de ocasión, ?concesionario, vender coche
  et: kasutatud auto, autokauplus, autode müük, auto24, autode müügi
  fi: käytetty auto, vaihtoauto, autokauppa, auton osto, autoliike, Nettiauto
  fr: voiture d'occasion, concessionnaire automobile, garagiste vendeur, concessionnaire, acheter une voiture
  ga: carr athláimhe, déileálaí carranna, carranna athláimhe, carranna ar díol, DoneDeal
  hr: rabljeni automobil, autosalon, rabljena vozila, rabljeni auti, polovni auti, Index auti
  hu: használt autó, használtautó, autókereskedés, autóvásárlás
  it: auto usata, concessionaria auto, macchine usate, ?concessionario, comprare auto
  lt: naudotas automobilis, automobilių salonas, automobilių pardavimas, automobilių turgus, Autoplius
  lv: lietots auto, autosalons, lietotas automašīnas, auto tirdzniecība, auto sludinājumi
  mt: karozza użata, bejjiegħ tal-karozzi, karozzi second hand, karozzi għall-bejgħ
  nl: tweedehandsauto, ?occasion, autodealer, tweedehands auto, autobedrijf, auto kopen, autobedrijven
  pl: samochód używany, salon samochodowy, komis samochodowy, auto używane, komis, Otomoto
  pt: carro usado, concessionário automóvel, stand automóvel, carros em segunda mão, stand de automóveis, stands, comprar carro
  ro: mașină second hand, mașină rulată, dealer auto, vând mașină, autovit, mașini de vânzare
  sk: ojazdené auto, jazdené auto, autobazár, ojazdenina, bazár áut
  sl: rabljen avto, rabljeno vozilo, avtosalon, rabljeni avtomobili, Avto.net
  sv: begagnad bil, bilhandlare, köpa bil, bilfirma, bytbil
  see: car, vehicle inspection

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
  hu: műszaki vizsga, gépjármű műszaki vizsga, ?műszaki, műszakiztatás, zöldkártya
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
  sv: bilbesiktning, kontrollbesiktning, fordonsbesiktning, besikta bilen, besiktiga, Bilprovningen
  see: vehicle, vehicle registration, car repair

car repair:
  bg: автосервиз, ремонт на автомобили, авточасти, автомонтьор, монтьор, сервиз за коли, части за кола
  cs: autoservis, oprava auta, autodíly, automechanik, servis aut, díly na auto, pneuservis
  da: autoværksted, bilreparation, autodele, mekaniker, værksted, reparere bil, vejhjælp
  de: Autowerkstatt, Kfz-Werkstatt, Autoreparatur, Autoteile, ?Werkstatt, Auto reparieren, Mechaniker
  el: συνεργείο αυτοκινήτων, επισκευή αυτοκινήτων, ανταλλακτικά αυτοκινήτων, συνεργείο, φανοποιείο, μηχανικός αυτοκινήτων, σέρβις αυτοκινήτου
  en: car repair, auto repair shop, car parts, breakdown service, ?mechanic, ?garage, car mechanic
  es: taller mecánico, taller de coches, reparación de automóviles, recambios de coche, ?mecánico, ?taller, ?talleres
  et: autoteenindus, autoremont, autovaruosad, auto remont, autoteenindused, töökoda, automehaanik
  fi: autokorjaamo, autohuolto, autonosat, automekaanikko, huoltokorjaamo, tiepalvelu, varaosat autoon
  fr: garage automobile, réparation automobile, pièces auto, mécanicien auto, réparer sa voiture, pièces détachées auto, carrossier
  ga: deisiú carranna, garáiste deisiúcháin, garáiste, meicneoir, garáistí, meicneoirí, meicneora
  hr: autoservis, popravak automobila, autodijelovi, automehaničar, mehaničar, vulkanizer, servis auta
  hu: autószerviz, autójavítás, autóalkatrész, autószerelő, autómentő
  it: autofficina, riparazione auto, ricambi auto, meccanico auto, ?officina, carrozzeria, gommista
  lt: autoservisas, automobilių remontas, automobilių dalys, auto remontas, auto dalys, automechanikas
  lv: autoserviss, auto remonts, auto rezerves daļas, auto detaļas, automehāniķis, auto serviss
  mt: garaxx tat-tiswija, tiswija tal-karozzi, mekkanik, garaxx, panel beater, mekkaniks
  nl: autogarage, autoreparatie, auto-onderdelen, pechhulp, garagebedrijf, automonteur, wegenwacht
  pl: warsztat samochodowy, naprawa samochodów, części samochodowe, mechanik, mechanik samochodowy, części do samochodu, mechanicy
  pt: oficina automóvel, reparação automóvel, peças auto, ?mecânico, ?oficina, arranjar o carro, bate-chapas
  ro: service auto, reparații auto, piese auto, mecanic auto, atelier auto, vopsitorie auto, service mașini
  sk: autoservis, oprava áut, autodiely, automechanik, servis áut, pneuservis, diely na auto
  sl: avtoservis, avtomehanična delavnica, avtodeli, avtomehanik, vulkanizer, servis avtomobila, rezervni deli avto
  sv: bilverkstad, bilreparation, bildelar, bilverkstäder, bilmekaniker, verkstad, laga bilen
  see: car, vehicle inspection, tyre

tyre:
  bg: автомобилна гума, гуми, автогуми, зимни гуми
  cs: pneumatika, pneumatiky, gumy, zimní pneu, pneu
  da: bildæk, dæk, vinterdæk, dækskifte, sommerdæk
  de: ?Reifen, Autoreifen, Winterreifen, Reifenwechsel
  el: ελαστικά αυτοκινήτου, λάστιχα αυτοκινήτου, λάστιχα, ελαστικά, βουλκανιζατέρ
  en: tyre, tire, winter tyres, ?wheels, snow chains
  es: neumático, ?ruedas, cadenas de nieve
  et: rehv, autorehv, rehvivahetus, rehvitöökoda, talverehvid
  fi: rengas, autonrengas, renkaat, talvirenkaat, rengasliike, renkaanvaihto, renkaan
  fr: pneu, pneumatique, pneus, pneu hiver, pneus neige
  ga: bonn cairr, boinn, bonn
  hr: autoguma, pneumatik, gume, zimske gume, auto gume
  hu: gumiabroncs, autógumi, gumi, téli gumi, gumicsere, gumis, gumicserék
  it: pneumatico, gomme auto, gomme invernali, catene da neve, gomme
  lt: padanga
  lv: riepa, riepas
  mt: tajer, tajers, tyres
  nl: autoband, ?banden, winterbanden, bandenwissel
  pl: opona, wulkanizacja, wymiana opon
  pt: pneu, pneumático, pneus, jantes, ?roda
  ro: anvelopă, cauciuc auto, anvelope, cauciucuri, vulcanizare, anvelope de iarnă, ?roți
  sk: pneumatika, gumy, zimné pneu
  sl: pnevmatika, avtoguma, gume, zimske gume, letne gume
  sv: däck, bildäck, vinterdäck, däckbyte, sommardäck
  see: car repair, vehicle

driver:
  bg: шофьор, водач, професионален шофьор
  cs: řidič, šofér
  da: chauffør, bilist, buschauffør, lastbilchauffør
  de: Fahrer, Kraftfahrer, Lenker, Lenkzeiten, Autofahrer, Busfahrer, LKW-Fahrer
  el: επαγγελματίας οδηγός, ?οδηγός, οδηγοί φορτηγών, σοφέρ
  en: driver, truck driver, tachograph, chauffeur, lorry driver, HGV driver
  es: conductor, chofer, tacógrafo
  et: autojuht, sõidukijuht, sõidumeerik, bussijuht, rekkajuht
  fi: kuljettaja, autoilija, ajopiirturi, kuski, bussikuski, rekkakuski
  fr: chauffeur, conducteur routier, tachygraphe, conducteur, chauffeur routier
  ga: tiománaí, tiománaithe
  hr: vozač, tahograf, šofer
  hu: járművezető, sofőr, tachográf, buszvezető, kamionsofőr, gépkocsivezető
  it: conducente, autista, tachigrafo, autista di camion
  lt: vairuotojas, tachografas, šoferis
  lv: autovadītājs, šoferis, tahogrāfs, vadītājs
  mt: sewwieq, takografu, xufier, driver
  nl: chauffeur, ?bestuurder, tachograaf, automobilist, vrachtwagenchauffeur
  pl: kierowca, tachograf, szofer
  pt: condutor, motorista, tacógrafo, motoristas, chofer
  ro: șofer, conducător auto, tahograf, șofer de tir, șofer profesionist
  sk: vodič, tachograf, šofér
  sl: voznik, šofer, tahograf, šoferji
  sv: förare, chaufför, färdskrivare, bilförare, busschaufför, lastbilschaufför
  see: driving licence, driving school, truck

driving school:
  bg: автошкола, шофьорски курс, изпит за книжка
  cs: autoškola, řidičák zkouška
  da: køreskole, køreprøve, køretimer, kørelærer, tage kørekort
  de: Fahrschule, Fahrprüfung, Fahrlehrer, Fahrstunde
  el: σχολή οδηγών, εξετάσεις οδήγησης, μαθήματα οδήγησης
  en: driving school, driving lessons, driving test, learn to drive, driving instructor
  es: autoescuela, examen de conducir, clases de conducir, examen práctico, sacarse el carnet
  et: autokool, sõidueksam, autokoolid, sõidutund
  fi: autokoulu, ajokoe, ajotunti, ajo-opetus, inssiajo, ajokokeen, ajotunnin
  fr: auto-école, école de conduite, passer le permis, leçon de conduite
  ga: scoil tiomána, triail tiomána, ceachtanna tiomána, teagascóir tiomána
  hr: autoškola, vozački ispit, polaganje vozačkog, instruktor vožnje
  hu: autósiskola, járművezető-oktatás, KRESZ-tanfolyam, vezetni tanulni
  it: scuola guida, autoscuola, lezioni di guida, esame patente
  lt: vairavimo mokykla, vairavimo egzaminas, vairavimo kursai, vairavimo instruktorius
  lv: autoskola, braukšanas eksāmens, B kategorija, braukšanas instruktors
  mt: skola tas-sewqan, test tas-sewqan, lezzjonijiet tas-sewqan, driving school, test tat-teorija
  nl: rijschool, rijexamen, rijles, rijlessen, rijinstructeur
  pl: nauka jazdy, szkoła jazdy, egzamin na prawo jazdy, nauka jazdy samochodem, egzamin na prawko
  pt: escola de condução, exame de condução, aulas de condução, tirar a carta, autoescola
  ro: examen auto, școli de șoferi, școală auto, instructor auto
  sk: autoškola
  sl: avtošola, vozniški izpit, vožnja v avtošoli, CPP izpit
  sv: körskola, trafikskola, körprov, körkortsutbildning, körlektion, uppkörning, övningskörning
  see: driving licence, driver

bus station:
  bg: автогара
  cs: autobusové nádraží, přestupní uzel
  da: busterminal, rutebilstation, busstation
  de: Busbahnhof, ZOB, Umsteigeknoten
  el: σταθμός λεωφορείων, ΚΤΕΛ, υπεραστικά λεωφορεία
  en: bus station, coach station, interchange, bus terminal
  es: estación de autobuses, intercambiador, estación de bus, intercambiadores
  et: bussijaam
  fi: linja-autoasema, matkakeskus, matkakeskuksen
  fr: gare routière, pôle d'échanges
  ga: stáisiún bus, Busáras
  hr: autobusni kolodvor
  hu: autóbusz-pályaudvar, buszpályaudvar
  it: autostazione, nodo di interscambio, stazione degli autobus, terminal bus
  lt: autobusų stotis, autobusų stočių
  lv: autoosta
  mt: stazzjon tal-karozzi tal-linja, terminus tal-karozzi tal-linja
  nl: busstation, overstappunt
  pl: dworzec autobusowy, węzeł przesiadkowy, dworzec PKS, PKS, dworce autobusowe
  pt: terminal rodoviário, estação rodoviária, interface de transportes, terminal de autocarros, terminais rodoviários, rodoviária
  ro: autogară
  sk: autobusová stanica, prestupný uzol
  sl: glavna avtobusna postaja, avtobusni terminal, avtobusni kolodvor, kolodvor
  sv: busstation, bussterminal, resecentrum
  see: bus, bus stop

transit route:
  bg: автобусна линия, линия на градския транспорт, маршрутна мрежа, линия, трамвайна линия
  cs: linka MHD, autobusová linka, síť linek, ?linka, autobusové linky, tramvajové linky, autobusových linek
  da: buslinje, buslinjer, rutenet, busrute, togrute
  de: Buslinie, Liniennetz, Linienplan, Straßenbahnlinie, Streckennetz, Linienverlauf, Linienverläufe, Liniennetzplan, Busnetz
  el: γραμμή λεωφορείου, λεωφορειακή γραμμή, δίκτυο γραμμών
  en: bus route, transit line, transit route, network map, metro map, tube map, bus lines
  es: línea de autobús, líneas de transporte, red de autobuses, líneas de autobús, líneas de metro, mapa de metro, plano de metro, recorridos de autobuses, rutas de autobús
  et: bussiliin, ühistranspordi liin, liinivõrk, liin, liinivõrgu
  fi: bussilinja, linjasto, linjakartta, ?linja, ratikkalinja
  fr: ligne de bus, lignes de transport, réseau de bus, plan du réseau, ligne de métro, plan de métro, plan de bus
  ga: bealach bus, líne iompair, bealaí bus
  hr: autobusna linija, linije javnog prijevoza, ?linija, tramvajska linija
  hu: buszvonal, viszonylat, járathálózat, buszjáratok, villamosvonal, viszonylatok, járathálózatok
  it: linea autobus, linee del trasporto pubblico, rete autobus, linee bus, mappa metro, percorsi autobus, autolinee, linee TPL, percorsi TPL, linee di superficie, linee urbane
  lt: autobusų maršrutas, viešojo transporto maršrutai, maršruto numeris
  lv: autobusa maršruts, sabiedriskā transporta maršruti, maršruta numurs
  mt: rotta tal-karozza tal-linja, rotot tal-linja
  nl: buslijn, tramlijn, lijnennet, lijnkaart, reisweg
  pl: linia autobusowa, linia tramwajowa, sieć linii, numer linii
  pt: linha de autocarro, carreira, rede de autocarros, mapa do metro, linhas de ônibus
  ro: linie de autobuz, trasee transport public, traseu de autobuz, linii de metrou, hartă metrou, trasee de autobuz, harta metroului
  sk: linka MHD, autobusová linka, sieť liniek, ?linka, autobusové linky, električková linka, autobusových liniek
  sl: avtobusna linija, linije javnega prevoza, ?linija
  sv: busslinje, linjenät, linjekarta, ?linje, spårvagnslinje
  see: public transport, bus, timetable

public transport disruption:
  bg: промени в обществения транспорт, прекъсване на движението, промяна на маршрут, отклонение на автобус
  cs: výluka, mimořádnost v dopravě, objížďky MHD, odklon
  da: trafikinformation, togbus, aflyste tog, trafikforstyrrelser, aflysning af bus
  de: Schienenersatzverkehr, Verkehrsmeldung, Streckensperrung
  el: διακοπή δρομολογίων, τροποποίηση δρομολογίων, απεργία μετρό, απεργία ΜΜΜ
  en: public transport disruption, service alert, service disruption, replacement bus, train strike, cancelled trains, bus strike
  es: incidencias del transporte, interrupción del servicio de transporte, huelga de metro, huelga de trenes, metro cortado, averías de tren, avería en el metro
  et: liiklushäire, liikluskatkestus, liikluskatkestused
  fi: liikennehäiriö, poikkeusliikenne, peruttu juna, häiriötiedote, perutut vuorot, poikkeusliikenteen
  fr: perturbation du trafic, info trafic, interruption de ligne, grève SNCF, trafic perturbé, métro en panne, perturbations
  ga: cur isteach ar sheirbhísí iompair
  hr: poremećaj u prometu, izmjena prometovanja, obilazak, izmjena linije
  hu: forgalmi zavar, pótlóbusz, forgalmi változás, járatkimaradás, vonatpótló busz, mávinform
  it: interruzione del servizio di trasporto, avvisi di servizio, infomobilità, sciopero treni, sciopero mezzi, linea sospesa, treni cancellati
  lt: eismo sutrikimas, maršruto pakeitimas
  lv: satiksmes traucējumi, izmaiņas kustībā
  mt: tfixkil fit-trasport
  nl: verstoring openbaar vervoer, treinstoring, omleiding, geen treinen, treinstaking
  pl: utrudnienia w ruchu, utrudnienia w komunikacji, objazd, utrudnienia, zmiana trasy autobusu
  pt: perturbação no serviço de transporte, interrupção de linha, greve dos comboios, greve do metro, metro parado, supressão de comboios, perturbações
  ro: perturbări de trafic, deviere de traseu, grevă metrou, trenuri anulate, tramvaie deviate, grevă STB
  sk: výluka, mimoriadnosť v doprave, obchádzka MHD
  sl: motnje v prometu, obvoz
  sv: trafikstörning, ersättningsbuss, trafikinformation, inställda tåg, inställt
  see: delay, public transport, road works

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
  see: public transport, taxi

school transport:
  bg: ученически превоз, училищен автобус
  cs: školní autobus, doprava do školy
  da: skolebus, skolebefordring, skolevej
  de: Schulbus, Schülerverkehr, Schulweg, Schulbusse
  el: μεταφορά μαθητών, σχολικό λεωφορείο
  en: school transport, school bus, school route, school buses, school run
  es: transporte escolar, autobús escolar, ruta escolar, autobuses escolares, ruta del colegio
  et: koolibuss, õpilasliin, koolibussi
  fi: koulukuljetus, koulubussi, koulumatka, koulukuljetuksen
  fr: transport scolaire, bus scolaire, car scolaire, ramassage scolaire
  ga: iompar scoile, bus scoile
  hr: prijevoz učenika, školski autobus
  hu: iskolabusz, diákszállítás
  it: trasporto scolastico, scuolabus, scuola bus, pulmino, trasporto alunni
  lt: mokinių vežimas, mokyklinis autobusas
  lv: skolēnu pārvadājumi, skolas autobuss
  mt: trasport tal-iskola, xarabank tal-iskola
  nl: leerlingenvervoer, schoolbus, schoolroute
  pl: dowóz uczniów, autobus szkolny, gimbus
  pt: transporte escolar, autocarro escolar, carrinha da escola
  ro: transport școlar, microbuz școlar, microbuze școlare, autobuz școlar
  sk: školský autobus, doprava do školy
  sl: šolski prevoz, šolski avtobus
  sv: skolskjuts, skolbuss
  see: bus, public transport

high-speed train:
  bg: високоскоростен влак, високоскоростна железница
  cs: vysokorychlostní vlak, vysokorychlostní trať, rychlovlak
  da: højhastighedstog
  de: Hochgeschwindigkeitszug, ICE, Fernverkehr
  el: τρένο υψηλής ταχύτητας
  en: high-speed train, high-speed rail, intercity train, TGV, bullet train
  es: tren de alta velocidad, ?AVE, alta velocidad ferroviaria, trenes AVE, Ouigo, Iryo
  et: kiirrong, kiirraudtee
  fi: suurnopeusjuna, kaukojuna
  fr: train à grande vitesse, TGV, ligne à grande vitesse, Ouigo, LGV, Eurostar
  ga: traein ardluais
  hr: brzi vlak, željeznica velikih brzina
  hu: nagysebességű vonat, gyorsvonat, gyorsvonatok
  it: treno ad alta velocità, alta velocità ferroviaria, Frecciarossa, treni veloci, TAV
  lt: greitasis traukinys, greitasis geležinkelis
  lv: ātrvilciens, ātrgaitas dzelzceļš
  mt: ferrovija b'veloċità għolja
  nl: hogesnelheidstrein, hogesnelheidslijn, HSL
  pl: pociąg dużych prędkości, kolej dużych prędkości, KDP, szybka kolej
  pt: comboio de alta velocidade, TGV, alta velocidade, Alfa Pendular
  ro: tren de mare viteză, trenuri de mare viteză, tren rapid
  sk: vysokorýchlostný vlak, vysokorýchlostná trať
  sl: hitri vlak, hitra železnica
  sv: höghastighetståg, snabbtåg
  see: train, railway

cable car:
  bg: въжена линия, кабинков лифт, ?лифт, ски влек, гондола, кабинка
  cs: lanovka, lanová dráha, vlek, lyžařský vlek, lanovek
  da: svævebane, tovbane, skilift, kabelbane, gondol
  de: Seilbahn, Bergbahn, Standseilbahn, Gondel, Skilift, Sessellift
  el: τελεφερίκ, οδοντωτός
  en: cable car, funicular, ropeway, chairlift, ski lift, gondola lift
  es: teleférico, funicular, telesilla, telecabina, funiculares
  et: köisraudtee, köistee
  fi: köysirata, funikulaari, hiihtohissi, köysiradat
  fr: téléphérique, funiculaire, télécabine, remontées mécaniques, télésiège
  ga: carr cábla
  hr: žičara, uspinjača, vučnica, gondola
  hu: drótkötélpálya, sikló, libegő, sílift, síliftek
  it: funivia, funicolare, cabinovia, seggiovia, skilift, impianti di risalita
  lt: lynų kelias, funikulierius
  lv: trošu vagoniņš, funikulieris
  mt: karozza tal-kejbil, funikular
  nl: kabelbaan, kabelspoorweg, skilift, gondel
  pl: kolej linowa, kolejka linowa, wyciąg narciarski, ?wyciąg, gondola, kolejek linowych, koleje linowe, kolejki linowe
  pt: teleférico, funicular
  ro: telecabină, telegondolă, funicular, telescaun, teleschi
  sk: lanovka, lanová dráha, vlek, lyžiarsky vlek, lanoviek
  sl: žičnica, vzpenjača, gondolska žičnica, vlečnica, gondola, smučarske žičnice
  sv: linbana, kabinbana, bergbana, skidlift, gondol
  see: public transport

nautical chart:
  bg: морска карта, навигационни карти
  cs: námořní mapa
  da: søkort, bøje, fyrtårn
  de: Seekarte, Seezeichen, Leuchtturm
  el: ναυτικός χάρτης, φάρος
  en: nautical chart, ENC, buoy, lighthouse, sea chart
  es: carta náutica, faro marítimo, boya, ?faros
  et: merekaart, navigatsioonimärk, merekaardi, navigatsioonimärgi
  fi: merikartta, merimerkki, majakka
  fr: carte marine, balise maritime, phare maritime, phares, SHOM
  ga: cairt mhara, teach solais
  hr: pomorska karta, svjetionik, svjetionici
  hu: tengeri térkép, hajózási térkép
  it: carta nautica, faro marittimo, boa, ?faro
  lt: jūrlapis, švyturys
  lv: jūras karte, bāka, jūras karšu
  mt: mappa nawtika, fanal
  nl: zeekaart, vaarwegmarkering, vuurtoren
  pl: mapa morska, mapa nawigacyjna, latarnia morska
  pt: carta náutica, farol marítimo, boia, ?faróis, ?farol
  ro: hartă nautică, hartă maritimă, far maritim, ?faruri, ?far
  sk: námorná mapa
  sl: pomorska karta, navtična karta, svetilnik
  sv: sjökort, sjömärke, fyr
  see: maritime transport, ship

port call:
  bg: посещение на пристанище, пристанищна дейност, котвена стоянка
  cs: připlutí lodi, přístavní operace
  da: skibsanløb, havneanløb
  de: Schiffsanlauf, Schiffsankünfte, Liegeplatz, Hafenumschlag
  el: προσέγγιση πλοίου, ελλιμενισμός
  en: port call, berth, vessel arrivals, cargo handling, quay
  es: escala de buques, atraque, estiba, ?muelle, escalas de cruceros
  et: laeva saabumine, laevakülastus, kai, laeva saabumise
  fi: satamakäynti, laiturialue, aluskäynti, satamakäynnin, aluskäynnin
  fr: escale de navire, escale portuaire, quai portuaire, escales, ?quai, dockers
  ga: cuairt chalafoirt, beart loinge
  hr: dolazak broda, pristajanje brodova
  hu: hajóérkezés, kikötőhely
  it: scalo portuale, arrivi navi, attracco, ?banchina
  lt: laivo įplaukimas, krantinė, krova
  lv: kuģu ienākšana, piestātne, kravu apgrozījums
  mt: żjara fil-port, irmiġġ ta' bastiment
  nl: scheepsaanloop, havenbezoek, aanlegplaats
  pl: zawinięcie do portu, ruch statków, nabrzeże
  pt: escala de navios, acostagem, cais, atracar, escalas de cruzeiros
  ro: escală navă, dană, acostare, escale, cheu
  sk: príchod lode, prístavné operácie
  sl: prihod ladje, privez ladje
  sv: hamnanlöp, fartygsanlöp, kajplats
  see: seaport, ship

transport infrastructure:
  bg: транспортна инфраструктура, пътна инфраструктура
  cs: dopravní infrastruktura, dopravní stavby, dopravních staveb
  da: transportinfrastruktur, trafikanlæg
  de: Verkehrsinfrastruktur, Verkehrsnetz
  el: υποδομές μεταφορών, συγκοινωνιακές υποδομές
  en: transport infrastructure, transport network, TEN-T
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
  see: transport, road, railway

moving company:
  bg: хамалски услуги, преместване на домакинство, преместване, хамали, премествам се
  cs: stěhování, stěhovací firma, stěhovat, stěhováci
  da: flyttefirma, flytning, flytte, flyttemand, flyttebil, flyttemænd
  de: ?Umzug, Umzugsunternehmen, Möbeltransport, ?umziehen, Umzugsfirma, Umzugswagen
  el: μεταφορική εταιρεία, μετακόμιση, μετακομίσεις
  en: moving company, removals, house move, movers, moving house, removal company, removal van
  es: mudanza, empresa de mudanzas, mudarse
  et: kolimisteenus, kolimine, kolima, kolimisfirma, kolimisabi, kolimisteenused, kolimise
  fi: muuttopalvelu, muuttofirma, muutto, muuttaa, muuttoauto, muuttolaatikot
  fr: déménagement, déménageur, camion de déménagement
  ga: comhlacht aistrithe troscáin, aistriú tí
  hr: selidba, selidbene usluge, preseliti, selidba stana
  hu: költöztetés, költöztető cég, költözés, költözni, költöztetők, tehertaxi
  it: trasloco, ditta di traslochi
  lt: perkraustymo paslaugos, kraustymasis, perkraustymas, baldų pervežimas
  lv: pārvākšanās pakalpojumi, mantu pārvešana, pārvākšanās, kravu taksi, mēbeļu pārvešana, krāvēji
  mt: ġarr tal-għamara, ġarr
  nl: verhuisbedrijf, ?verhuizing, verhuizer, verhuiswagen, verhuislift, verhuisbedrijven
  pl: przeprowadzka, firma przeprowadzkowa, przeprowadzek, przeprowadzić się
  pt: mudanças, empresa de mudanças, mudar de casa
  ro: mutări mobilă, firmă de mutări, ?mutări, mutare apartament, transport mobilă
  sk: sťahovanie, sťahovacia firma, ?sťahovať, sťahováci
  sl: selitev, selitveni servis, selitve, selitveni
  sv: flyttfirma, flytthjälp, flytt, flyttbil
  see: truck, delivery

space industry:
  bg: космонавтика, космически полет, ракета носител, астронавт, космонавт, ракети
  cs: kosmonautika, vesmírný let, nosná raketa, raketa, kosmonaut, astronaut
  da: rumfart, rumraket
  de: Raumfahrt, Trägerrakete, Luft- und Raumfahrt
  el: διαστημική, διαστημική πτήση, αεροδιαστημική, διαστημική τεχνολογία
  en: spaceflight, aerospace, rocket launch, space industry, rockets, space company
  es: astronáutica, industria aeroespacial, vuelo espacial, cohetes, aeroespacial, lanzadera espacial
  et: kosmosetööstus, kosmoselend, kosmoselennu
  fi: avaruusala, avaruuslento, kantoraketti, avaruuslennon
  fr: aérospatiale, vol spatial, fusée, Ariane, lanceur spatial, aéronautique
  ga: aeraspás, spáseitilt, spáseitilte, spáseitiltí
  hr: svemirska industrija, svemirski let, raketa, astronaut
  hu: űrhajózás, űripar, űrrepülés
  it: aerospazio, volo spaziale, industria spaziale, razzo, ASI spazio, aerospaziale
  lt: kosmoso pramonė, skrydis į kosmosą
  lv: kosmosa nozare, kosmiskais lidojums
  mt: ajruspazju, titjira spazjali
  nl: ruimtevaart, lucht- en ruimtevaart
  pl: lot kosmiczny, przemysł kosmiczny, astronautyka, rakieta, astronauta, astronauci
  pt: setor aeroespacial, voo espacial, foguetão, foguete, aeroespacial, indústria espacial
  ro: industrie aerospațială, zbor spațial, rachetă, aerospațial
  sk: kozmonautika, kozmický priemysel, vesmírny let, raketa, kozmonaut, astronaut, rakiet
  sl: vesoljska industrija, vesoljski polet, raketa, astronavt
  sv: rymdfart, rymdindustri
  see: aviation

hydrogen vehicle:
  bg: водороден автомобил, водородна зарядна станция
  cs: vodíkové auto, vodíková stanice
  da: brintbil, brinttankstation
  de: Wasserstoffauto, Brennstoffzellenfahrzeug, Wasserstofftankstelle
  el: όχημα υδρογόνου, σταθμός ανεφοδιασμού υδρογόνου
  en: hydrogen vehicle, fuel cell vehicle, hydrogen refuelling station
  es: vehículo de hidrógeno, coche de hidrógeno, hidrogenera
  et: vesinikuauto, vesinikutankla
  fi: vetyauto, vetytankkausasema
  fr: véhicule à hydrogène, station hydrogène
  ga: feithicil hidrigine
  hr: vozilo na vodik, punionica vodika
  hu: hidrogénautó, hidrogéntöltő állomás
  it: veicolo a idrogeno, stazione di rifornimento idrogeno
  lt: vandenilinis automobilis, vandenilio pildymo stotelė
  lv: ūdeņraža automobilis, ūdeņraža uzpildes stacija
  mt: vettura tal-idroġenu
  nl: waterstofauto, waterstoftankstation
  pl: samochód wodorowy, stacja tankowania wodoru
  pt: veículo a hidrogénio, posto de hidrogénio
  ro: mașină cu hidrogen, stație de hidrogen
  sk: vodíkové auto, vodíková čerpacia stanica
  sl: vozilo na vodik, polnilnica za vodik
  sv: vätgasbil, vätgasstation, bränslecellsfordon
  see: electric vehicle, petrol station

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

bus lane:
  bg: бус лента
  cs: vyhrazený jízdní pruh, autobusový pruh
  da: busbane, vejbane
  de: Busspur, Fahrspur, Busfahrstreifen
  el: λεωφορειολωρίδα, λωρίδα κυκλοφορίας
  en: bus lane, traffic lane
  es: carril bus
  et: bussirada, sõidurada
  fi: bussikaista, ajokaista
  fr: voie réservée aux bus, couloir de bus, voie de bus
  ga: lána bus
  hr: žuta traka, prometna traka
  hu: buszsáv, forgalmi sáv
  it: corsia preferenziale, corsia autobus
  lt: autobusų juosta, eismo juosta
  lv: autobusu josla, satiksmes josla
  mt: korsija tal-karozzi tal-linja
  nl: busbaan, busstrook, rijstrook
  pl: buspas, pas ruchu
  pt: faixa bus, corredor bus, faixa de autocarros
  ro: bandă de autobuz, bandă dedicată, benzi de autobuz, banda unică autobuze
  sk: vyhradený jazdný pruh, pruh pre autobusy
  sl: avtobusni pas, vozni pas
  sv: bussfil, busskörfält, körfält
  see: bus, road

rest area:
  bg: крайпътна отбивка, паркинг за камиони
  cs: odpočívka, parkoviště pro kamiony, odpočívek
  da: rasteplads, lastbilparkering, rastepladser, vejkro, motorvejscafeteria
  de: Raststätte, Rastplatz, Lkw-Parkplatz, Autohof
  el: χώρος ανάπαυσης αυτοκινητιστών, ΣΕΑ, στάθμευση φορτηγών
  en: rest area, truck parking, motorway services, lorry parking, service station, motorway service station
  es: área de descanso, área de servicio, aparcamiento de camiones
  et: puhkekoht tee ääres, veokiparkla
  fi: levähdysalue, taukopaikka, raskaan liikenteen pysäköinti
  fr: aire de repos, aire de service, parking poids lourds, aires d'autoroute
  ga: limistéar scíthe mótarbhealaigh, páirceáil leoraithe
  hr: odmorište, parkiralište za kamione
  hu: autópálya-pihenő, kamionparkoló
  it: area di sosta, area di servizio, parcheggio camion, autogrill
  lt: poilsio aikštelė, sunkvežimių stovėjimo aikštelė
  lv: atpūtas vieta pie ceļa, kravas auto stāvvieta
  mt: żona ta' mistrieħ, parkeġġ għat-trakkijiet
  nl: verzorgingsplaats, vrachtwagenparking, truckparking, wegrestaurant, parkeerplaats snelweg
  pl: MOP, miejsce obsługi podróżnych, parking dla ciężarówek
  pt: área de repouso, área de serviço, parque de camiões, área de descanso
  ro: parcare de camioane, spațiu de odihnă, parcări pentru tiruri, zonă de odihnă, parcare autostradă
  sk: odpočívadlo, parkovisko pre kamióny, odpočívadiel
  sl: počivališče, parkirišče za tovornjake
  sv: rastplats, lastbilsparkering, rastplatser, vägkrog
  see: motorway, truck, parking

transport company:
  bg: транспортна фирма, превозвач
  cs: dopravce, dopravní podnik, dopravní firma
  da: vognmand, transportfirma, trafikselskab, vognmænd
  de: Verkehrsunternehmen, Transportunternehmen, Verkehrsverbund, Spediteur, Busunternehmen
  el: μεταφορέας, συγκοινωνιακός φορέας
  en: transport company, carrier, haulier, transport operator, haulage company, freight company
  es: empresa de transporte, transportista, operador de transporte, transportistas
  et: vedaja, transpordifirma, veoettevõte
  fi: kuljetusyritys, liikennöitsijä, kuljetusliike, kuljetusyrityksen
  fr: transporteur, entreprise de transport, opérateur de transport, autorité organisatrice, transporteur routier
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
  see: transport, logistics, public transport

train ticket:
  bg: резервация на място, железопътен билет, билет за влак
  cs: místenka, vlaková jízdenka, jízdenka na vlak, místenek, vlakových jízdenek
  da: pladsreservation, togbillet
  de: Sitzplatzreservierung, Bahnticket, Zugticket
  el: κράτηση θέσης τρένου, εισιτήριο τρένου
  en: train ticket, seat reservation, rail ticket, book a train
  es: billete de tren, reserva de asiento, comprar billete de tren, billete Renfe
  et: rongipilet, istekoha broneerimine, rongipileti
  fi: junalippu, paikkavaraus, paikkavarauksen
  fr: billet de train, réservation de place, réserver un train, billet SNCF, SNCF Connect
  ga: ticéad traenach
  hr: karta za vlak, rezervacija sjedala, vozna karta vlak
  hu: vonatjegy, helyjegy
  it: biglietto del treno, prenotazione posto, prenotare treno
  lt: traukinio bilietas, vietos rezervavimas
  lv: vilciena biļete, sēdvietas rezervācija
  mt: biljett tal-ferrovija
  nl: treinticket, zitplaatsreservering
  pl: bilet kolejowy, miejscówka, bilet na pociąg, bilety PKP, miejscówek
  pt: bilhete de comboio, reserva de lugar, comprar bilhete de comboio, passagem de trem
  ro: bilet de tren, rezervare loc, bilete CFR, rezervare tren
  sk: vlakový lístok, miestenka, lístok na vlak, miesteniek
  sl: vozovnica za vlak, rezervacija sedeža, karta za vlak
  sv: tågbiljett, platsreservation, sittplatsbiljett
  see: travel ticket, train

sustainable mobility:
  bg: устойчива мобилност, активна мобилност
  cs: udržitelná mobilita, aktivní mobilita
  da: bæredygtig mobilitet, grøn mobilitet
  de: nachhaltige Mobilität, Verkehrswende, aktive Mobilität
  el: βιώσιμη κινητικότητα, βιώσιμες μεταφορές
  en: sustainable mobility, active travel, green transport
  es: movilidad sostenible, movilidad activa
  et: säästev liikuvus, kestlik liikuvus
  fi: kestävä liikkuminen, vähäpäästöinen liikenne
  fr: mobilité durable, mobilité douce, mobilité active
  ga: soghluaisteacht inbhuanaithe, taisteal gníomhach
  hr: održiva mobilnost, aktivna mobilnost
  hu: fenntartható mobilitás, aktív közlekedés
  it: mobilità sostenibile, mobilità dolce, mobilità attiva
  lt: darnus judumas, tvarus judumas
  lv: ilgtspējīga mobilitāte, aktīva pārvietošanās
  mt: mobbiltà sostenibbli
  nl: duurzame mobiliteit, actieve mobiliteit
  pl: zrównoważona mobilność, zrównoważony transport
  pt: mobilidade sustentável, mobilidade suave
  ro: mobilitate durabilă, mobilitate urbană durabilă
  sk: udržateľná mobilita, aktívna mobilita
  sl: trajnostna mobilnost, aktivna mobilnost
  sv: hållbar mobilitet, hållbart resande, aktiv mobilitet
  see: mobility, bicycle, public transport, electric vehicle

traffic sensor:
  bg: датчик за трафик, камера за трафик
  cs: dopravní detektor, dopravní kamera, parkovací senzor
  da: trafiksensor, trafikkamera
  de: Verkehrssensor, Verkehrskamera, Induktionsschleife, Parksensor
  el: αισθητήρας κυκλοφορίας, κάμερα κυκλοφορίας
  en: traffic sensor, traffic camera, floating car data, parking sensor
  es: sensor de tráfico, cámara de tráfico, sensor de aparcamiento
  et: liiklusandur, liikluskaamera, parkimisandur
  fi: liikenneanturi, liikennekamera, kelikamera
  fr: capteur de trafic, caméra de trafic, boucle de comptage
  ga: braiteoir tráchta, ceamara tráchta
  hr: senzor prometa, prometna kamera
  hu: forgalomérzékelő, forgalmi kamera
  it: sensore di traffico, telecamera traffico, spira di traffico
  lt: eismo jutiklis, eismo kamera
  lv: satiksmes sensors, satiksmes kamera
  mt: senser tat-traffiku, kamera tat-traffiku
  nl: verkeerssensor, verkeerscamera, verkeerslus, parkeersensor
  pl: czujnik ruchu drogowego, kamera drogowa, pętla indukcyjna
  pt: sensor de tráfego, câmara de trânsito
  ro: senzor de trafic, cameră de trafic
  sk: dopravný senzor, dopravná kamera
  sl: prometni senzor, prometna kamera
  sv: trafiksensor, trafikkamera, vägkamera, trafiksensorer
  see: traffic count, traffic management

mobility data:
  bg: данни за мобилност, транспортни данни, национална точка за достъп
  cs: dopravní data, data o mobilitě, národní přístupový bod
  da: mobilitetsdata, trafikdata, nationalt adgangspunkt
  de: Mobilitätsdaten, Verkehrsdaten, Mobilithek, nationaler Zugangspunkt
  el: δεδομένα κινητικότητας, δεδομένα μεταφορών, εθνικό σημείο πρόσβασης
  en: mobility data, transport data, traffic data, national access point
  es: datos de movilidad, datos de transporte, punto de acceso nacional
  et: liikuvusandmed, liiklusandmed, riiklik juurdepääsupunkt
  fi: liikennetiedot, liikkumistieto, liikennedata, liikkumistiedon
  fr: données de mobilité, données de transport, point d'accès national
  ga: sonraí soghluaisteachta, sonraí iompair
  hr: podaci o mobilnosti, prometni podaci, nacionalna pristupna točka
  hu: mobilitási adatok, közlekedési adatok, nemzeti hozzáférési pont
  it: dati di mobilità, dati sui trasporti, punto di accesso nazionale
  lt: judumo duomenys, transporto duomenys, nacionalinis prieigos punktas
  lv: mobilitātes dati, transporta dati, valsts piekļuves punkts
  mt: data dwar il-mobbiltà, data tat-trasport
  nl: mobiliteitsdata, verkeersgegevens, nationaal toegangspunt
  pl: dane o mobilności, dane transportowe, krajowy punkt dostępowy
  pt: dados de mobilidade, dados de transportes, ponto de acesso nacional
  ro: date de mobilitate, date de transport, punct național de acces
  sk: dopravné údaje, údaje o mobilite, národný prístupový bod
  sl: podatki o mobilnosti, prometni podatki, nacionalna točka dostopa
  sv: mobilitetsdata, trafikdata, nationell åtkomstpunkt
  see: mobility, timetable, traffic

season ticket:
  bg: абонаментна карта, карта за градски транспорт, тарифна зона, карта за транспорт, месечна карта, абонаментни карти
  cs: předplatní jízdenka, tramvajenka, tarifní zóna, lítačka, roční jízdenka, měsíční jízdenka, šalinkarta
  da: pendlerkort, månedskort, takstzone, ungdomskort, periodekort, årskort, buskort
  de: Monatskarte, Zeitkarte, Deutschlandticket, Tarifzone, Jahreskarte, Wochenkarte, Klimaticket
  el: κάρτα απεριορίστων διαδρομών, μηνιαία κάρτα, ζώνη τιμολόγησης, μηνιαίο εισιτήριο, κάρτα διαρκείας
  en: season ticket, travel pass, fare zone, transport card, bus pass, monthly pass, monthly ticket
  es: abono transporte, tarjeta de transporte, zona tarifaria, abono mensual de metro, bonobús, abono joven, ?abono
  et: kuupilet, perioodipilet, piletitsoon, kuupileti, perioodipileti
  fi: kausilippu, kuukausilippu, maksuvyöhyke, matkakortti, vuosilippu, HSL-kortti
  fr: abonnement de transport, carte de transport, zone tarifaire, Navigo, pass Navigo, abonnement bus, carte d'abonnement
  ga: ticéad míosúil taistil, cárta taistil
  hr: mjesečna karta, pokaz za javni prijevoz, tarifna zona, pokaz, mjesečni pokaz, godišnji pokaz
  hu: bérlet, havibérlet, díjzóna, bérletek, diákbérlet, országbérlet, éves bérlet
  it: abbonamento trasporti, tessera di trasporto, zona tariffaria, abbonamento autobus, abbonamento treno, abbonamento metro
  lt: mėnesinis bilietas, terminuotas bilietas, transporto kortelė
  lv: mēnešbiļete, abonementa biļete, e-talons, mēnešbiļešu
  mt: karta tat-trasport, tallinja card
  nl: maandkaart, ov-chipkaart, reisabonnement, tariefzone, ov-abonnement, jaarkaart, abonnement trein
  pl: bilet miesięczny, karta miejska, strefa biletowa, sieciówka, bilet okresowy, sieciówek
  pt: passe mensal, passe social, zona tarifária, ?passe, passe de transportes, passe sub23, Andante
  ro: abonament de transport, card de transport, zonă tarifară, abonament metrou, abonament STB, abonament lunar autobuz, abonament autobuz
  sk: predplatný cestovný lístok, električenka, tarifná zóna, mesačník, mesačný lístok, ročný lístok, električeniek
  sl: mesečna vozovnica, terminska vozovnica, tarifno območje, mesečna karta, letna vozovnica
  sv: periodkort, månadskort, taxezon, årskort, resekort, periodbiljett, SL-kort
  see: travel ticket, public transport

passenger rights:
  bg: права на пътниците, обезщетение за закъснял полет, закъснял полет, отменен полет
  cs: práva cestujících, odškodnění za zpožděný let, zpožděný let, zrušený let
  da: passagerrettigheder, rejsegaranti
  de: Fahrgastrechte, Fluggastrechte, Entschädigung bei Verspätung, Entschädigung Bahn, Flugverspätung
  el: δικαιώματα επιβατών, αποζημίωση καθυστέρησης πτήσης
  en: passenger rights, delay compensation, cancelled flight, flight compensation, train refund, flight delayed
  es: derechos de los pasajeros, compensación por retraso, vuelo cancelado, reclamar vuelo, indemnización por retraso, devolución de billete
  et: reisijate õigused, hilinemise hüvitis
  fi: matkustajan oikeudet, viivästyskorvaus, korvaus myöhästymisestä, lennon korvaus, viivästyskorvauksen
  fr: droits des passagers, droits des voyageurs, indemnisation retard, remboursement billet, vol annulé
  ga: cearta paisinéirí
  hr: prava putnika, naknada za kašnjenje leta, otkazan let, kašnjenje leta
  hu: utasjogok, késési kártérítés, késett járat, kártalanítás járatkésésért
  it: diritti dei passeggeri, rimborso per ritardo, rimborso treno, rimborso volo, volo cancellato
  lt: keleivių teisės, kompensacija už skrydžio vėlavimą
  lv: pasažieru tiesības, kompensācija par kavēšanos
  mt: drittijiet tal-passiġġieri
  nl: passagiersrechten, reizigersrechten, compensatie bij vertraging
  pl: prawa pasażerów, odszkodowanie za opóźniony lot, opóźniony lot, odwołany lot
  pt: direitos dos passageiros, indemnização por atraso, reembolso de bilhete, indemnização de voo, voo cancelado
  ro: drepturile pasagerilor, despăgubire pentru întârziere, zbor anulat, zbor întârziat, despăgubire zbor
  sk: práva cestujúcich, odškodnenie za meškanie letu, meškajúci let, zrušený let
  sl: pravice potnikov, odškodnina za zamudo, zamuda leta, odpovedan let
  sv: passagerarrättigheter, förseningsersättning, ersättning vid försening, försenat flyg
  see: passenger, delay, flight

air freight:
  bg: въздушни товарни превози, авиокарго
  cs: letecká nákladní doprava, letecké cargo
  da: luftfragt
  de: Luftfracht, Frachtflugzeug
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

vehicle emissions:
  bg: емисии от превозни средства, разход на гориво, екокатегория на автомобил, разход на кола, изгорели газове
  cs: emise vozidel, spotřeba paliva, emisní třída, spotřeba auta, výfuk
  da: bilers udledning, brændstofforbrug, euronorm, benzinforbrug, bilers CO2
  de: Fahrzeugemissionen, Kraftstoffverbrauch, Abgasnorm, Schadstoffklasse, Spritverbrauch, Euro 6
  el: εκπομπές οχημάτων, κατανάλωση καυσίμου, κάρτα καυσαερίων
  en: vehicle emissions, exhaust emissions, fuel consumption, emission class
  es: emisiones de vehículos, consumo de combustible, distintivo ambiental, consumo del coche, emisiones de coches, norma Euro 6
  et: sõidukite heitkogused, kütusekulu, heitenorm
  fi: ajoneuvojen päästöt, polttoaineenkulutus, päästöluokka, polttoaineenkulutuksen
  fr: émissions des véhicules, consommation de carburant, norme Euro, émissions voitures, malus écologique, Euro 6
  ga: astaíochtaí feithiclí, ídiú breosla
  hr: emisije vozila, potrošnja goriva, emisijski razred, potrošnja auta, ispušni plinovi
  hu: járműkibocsátás, üzemanyag-fogyasztás, környezetvédelmi osztály
  it: emissioni dei veicoli, consumo di carburante, classe ambientale veicolo, Euro 6, emissioni auto, classe Euro
  lt: transporto priemonių tarša, degalų sąnaudos, taršos klasė
  lv: transportlīdzekļu emisijas, degvielas patēriņš, emisiju klase
  mt: emissjonijiet tal-vetturi, konsum tal-fjuwil
  nl: voertuigemissies, brandstofverbruik, emissieklasse, euronorm, uitstoot auto, benzineverbruik
  pl: emisje pojazdów, zużycie paliwa, norma Euro, ?spalanie, spaliny
  pt: emissões dos veículos, consumo de combustível, norma Euro, emissões dos carros, consumo do carro, Euro 6
  ro: emisii auto, consum de combustibil, normă de poluare, Euro 6, emisii mașini, normă Euro, consum mașină
  sk: emisie vozidiel, spotreba paliva, emisná trieda, spotreba auta, výfuk
  sl: emisije vozil, poraba goriva, emisijski razred, poraba avta, izpuh
  sv: fordonsutsläpp, bränsleförbrukning, utsläppsklass, bilutsläpp, bensinförbrukning
  see: car, low-emission zone, air pollution

parking occupancy:
  bg: свободни паркоместа, заетост на паркинги, свободни места за паркиране
  cs: volná parkovací místa, obsazenost parkovišť
  da: ledige p-pladser, parkeringsbelægning, ledige parkeringspladser
  de: freie Parkplätze, Parkhausbelegung, Parkleitsystem, freier Parkplatz
  el: ελεύθερες θέσεις στάθμευσης, πληρότητα πάρκινγκ, ελεύθερο πάρκινγκ
  en: parking occupancy, free parking spaces, parking availability, free parking spots, available parking
  es: plazas de aparcamiento libres, ocupación de aparcamientos, ?plazas libres, parking libre, aparcamiento libre, ocupación de parkings
  et: vabad parkimiskohad, parklate täituvus
  fi: vapaat pysäköintipaikat, pysäköinnin käyttöaste, vapaa parkkipaikka
  fr: places de parking disponibles, occupation des parkings, places disponibles, parking libre, places libres
  ga: spásanna páirceála ar fáil
  hr: slobodna parkirna mjesta, popunjenost parkirališta
  hu: szabad parkolóhelyek, parkolók telítettsége, szabad parkoló
  it: parcheggi liberi, posti auto disponibili, occupazione parcheggi, ?posti liberi
  lt: laisvos parkavimo vietos, aikštelių užimtumas, laisvos stovėjimo vietos
  lv: brīvās stāvvietas, stāvvietu noslogojums
  mt: spazji tal-parkeġġ disponibbli, postijiet tal-parkeġġ battala
  nl: vrije parkeerplaatsen, parkeerbezetting, vrije parkeerplekken
  pl: wolne miejsca parkingowe, zajętość parkingów
  pt: lugares de estacionamento livres, ocupação de parques, lugares livres, parque livre, lugares disponíveis
  ro: locuri de parcare libere, gradul de ocupare a parcărilor, parcare liberă, locuri libere
  sk: voľné parkovacie miesta, obsadenosť parkovísk
  sl: prosta parkirna mesta, zasedenost parkirišč
  sv: lediga parkeringsplatser, parkeringsbeläggning, lediga p-platser
  see: parking, traffic sensor

abandoned vehicle:
  bg: изоставен автомобил, излязло от употреба превозно средство, принудително преместване, паяк, вдигнат автомобил
  cs: autovrak, opuštěné vozidlo, odtah vozidel, vrak, odtažené auto, odtah, opuštěných vozidel
  da: skrotbil, efterladt bil, fjernede biler
  de: Schrottfahrzeug, abgeschlepptes Fahrzeug, Altauto
  el: εγκαταλελειμμένο όχημα, όχημα τέλους κύκλου ζωής
  en: abandoned vehicle, end-of-life vehicle, towed car, abandoned car, scrap car, scrapyard, towed away
  es: vehículo abandonado, vehículo fuera de uso, grúa municipal, coche abandonado, desguace, depósito municipal de vehículos
  et: romusõiduk, hüljatud sõiduk, teisaldatud sõiduk
  fi: romuajoneuvo, hylätty ajoneuvo, ajoneuvon siirto
  fr: véhicule abandonné, épave automobile, fourrière, épave, voiture ventouse, voiture abandonnée, mise en fourrière
  ga: feithicil thréigthe, feithicil atá as feidhm
  hr: napušteno vozilo, otpadno vozilo, odvoz vozila, pauk služba, olupina, odvoz auta
  hu: roncsautó, elhagyott jármű, elszállított jármű
  it: veicolo abbandonato, veicolo fuori uso, rimozione forzata, auto abbandonata, carro attrezzi, rottamazione auto
  lt: paliktas automobilis, eksploatuoti netinkama transporto priemonė
  lv: pamests transportlīdzeklis, nolietots transportlīdzeklis
  mt: vettura abbandunata, vettura skrappjata
  nl: autowrak, achtergelaten voertuig, weggesleepte auto
  pl: porzucony pojazd, wrak samochodu, odholowany pojazd, ?wrak, odholowanie auta, holowanie
  pt: veículo abandonado, veículo em fim de vida, reboque de veículos, carro abandonado, ?reboque, ?sucata, abate de veículos
  ro: vehicul abandonat, vehicul scos din uz, ridicare mașini, mașini abandonate, Rabla, remat, casare auto
  sk: vrak vozidla, opustené vozidlo, odťah vozidiel, vrak, odtiahnuté auto, odťah, opustených vozidiel
  sl: zapuščeno vozilo, izrabljeno vozilo, odvoz vozil, odvoz avta, pajek za avte
  sv: övergivet fordon, skrotbil, fordonsflytt
  see: vehicle, recycling
