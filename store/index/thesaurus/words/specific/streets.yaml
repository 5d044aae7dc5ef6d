# Streets, public space and transport: narrow subjects of open data portals. See ../../compile.c.

house number:
  bg: номер на къща
  cs: čísla domů, číslo popisné
  da: husnummer, husnumre
  de: Hausnummer
  en: house number
  es: número de portal, número de policía, números de portal, portales números, numeración de calles, número de calle
  et: majanumber, majanumbri
  fi: talonumero, osoitenumero
  fr: numéro de voirie, numéro de rue, numéros de rue
  ga: uimhir tí
  hr: kućni broj
  hu: házszám, házszámok
  it: numero civico, numeri civici, ?civici, numerazione civica, accessi civici
  lt: namo numeris
  lv: mājas numurs
  nl: huisnummer
  pl: numer domu, numery domów, numeracja domów
  pt: número de porta, número de polícia
  ro: număr poștal
  sk: číslo domu, orientačné číslo, súpisné číslo
  sl: hišna številka
  sv: husnummer, husnumret
  see: address, address point, street name, street directory

address point:
  de: Adresspunkt, Hauskoordinaten
  en: address point
  es: puntos de dirección
  fr: point adresse
  it: accessi esterni
  nl: adrespunt, adrespunten, adresposities
  pl: punkty adresowe
  see: house number
  broader: address

street directory:
  bg: списък на улиците, списък улици
  cs: seznam ulic, ulice města
  da: vejnavneliste
  de: Straßenverzeichnis, Straßenliste, Straßennamenverzeichnis
  en: street directory, street list, street index, list of streets
  es: callejero, callejero municipal
  fr: liste des rues
  hr: popis ulica, ulice u gradu
  hu: utcajegyzék, utcajegyzékek
  it: stradario, viario, toponimi stradali, aree di circolazione, elenco vie, elenco delle vie, elenco strade, odonimi, stradario vie
  lt: gatvių sąrašas
  lv: ielu saraksts
  nl: stratenlijst, straatnamen, stratenregister, straatnamenlijst, straatnaamregister
  pl: wykaz ulic, spis ulic, rejestr ulic, ulice miasta
  ro: nomenclator stradal, nomenclator străzi
  sk: zoznam ulíc, ulice mesta
  sl: seznam ulic, ulice v mestu
  see: street name, road network, address, road centreline, house number
  broader: street name

pedestrian zone:
  bg: пешеходна зона
  cs: pěší zóna
  da: gågade
  de: Fußgängerzone, Fußgängerbereich
  el: πεζόδρομος
  en: pedestrian zone, pedestrian area
  es: zona peatonal, calle peatonal, área peatonal
  et: jalakäijate ala
  fi: kävelykatu
  fr: zone piétonne, aire piétonne
  hr: pješačka zona
  hu: sétálóutca
  it: area pedonale, aree pedonali, zona pedonale, isole pedonali, zone pedonali, pedonalizzazioni, aree di circolazione pedonale
  lt: pėsčiųjų zona
  lv: gājēju zona
  mt: żona pedonali
  nl: voetgangerszone, voetgangersgebied, voetgangersstraat, wandelzone, autovrij gebied, voetgangersstraten
  pl: strefa piesza, deptak
  pt: zona pedonal
  ro: zonă pietonală
  sk: pešia zóna
  sl: območje za pešce
  sv: gågata
  see: pedestrian, car-free, pedestrian traffic, restricted traffic zone, pedestrian crossing, pavement, footpath

car-free:
  da: bilfri
  de: autofrei
  en: car-free
  es: sin coches
  et: autovaba
  fi: autoton
  fr: sans voiture
  hu: autómentes
  it: senza auto
  nl: autovrij
  pl: bez samochodów
  sv: bilfri
  see: pedestrian zone

road marking:
  bg: пътна маркировка
  cs: vodorovné dopravní značení
  da: vejafmærkning
  de: Fahrbahnmarkierung, Straßenmarkierung
  el: διαγράμμιση οδών
  en: road marking
  es: marcas viales, señalización horizontal, pintura vial
  et: teemärgistus
  fi: tiemerkinnät
  fr: marquage au sol
  ga: marcálacha bóthair
  hr: oznake na kolniku
  hu: útburkolati jelek
  it: segnaletica orizzontale
  lt: kelių ženklinimas
  lv: ceļa apzīmējumi
  mt: marki tat-triq
  nl: wegmarkering, wegbelijning
  pl: oznakowanie poziome, pasy na jezdni, znaki poziome
  pt: marcas rodoviárias
  ro: marcaje rutiere
  sk: vodorovné dopravné značenie
  sl: talne označbe
  sv: vägmarkering
  see: traffic sign

speed check:
  de: Geschwindigkeitsmessung
  en: speed check, speed enforcement
  es: control de velocidad
  fr: contrôle de vitesse
  it: controllo velocità
  nl: snelheidscontrole
  pl: kontrola prędkości
  see: speed camera

average speed check:
  de: Abschnittskontrolle
  en: average speed check
  es: radar de tramo
  fr: radar tronçon
  it: controllo velocità media
  nl: trajectcontrole
  pl: odcinkowy pomiar prędkości
  see: speed camera
  broader: speed check

one-way street:
  de: Einbahnstraße
  en: one-way street
  es: sentido único
  fr: sens unique
  it: senso unico
  nl: eenrichtingsverkeer, eenrichtingsstraat
  pl: ulica jednokierunkowa
  see: direction of travel, circulation plan
  broader: road

restricted traffic zone:
  de: Zufahrtsbeschränkung, Zufahrtskontrolle
  en: restricted traffic zone
  es: zona de tráfico restringido, zonas de acceso restringido, áreas de prioridad residencial
  fr: zone à trafic limité
  it: ZTL, zona a traffico limitato, zone a traffico limitato, ZTL varchi
  nl: autoluw, toegangsbeperking, autoluwe zone
  pl: strefa ograniczonego ruchu
  see: low-emission zone, pedestrian zone, driving ban

litter bin:
  bg: кошче за боклук
  da: papirkurv, affaldskurv
  de: Papierkorb, Papierkörbe, Mülleimer, Abfalleimer, Abfallbehälter
  el: καλάθι απορριμμάτων
  en: litter bin, trash can
  es: papelera
  fr: corbeille de rue, corbeille
  hr: koš za otpatke
  hu: utcai szemetes
  it: cestino, cestini, cestini portarifiuti, cestini stradali, gettacarte
  nl: papiermand, vuilnisbak, afvalbak, prullenbak, straatvuilbak, afvalkorf, afvalkorven, vuilbak
  pl: kosz na śmieci, kosze na śmieci, kosze uliczne
  pt: papeleira
  sk: odpadkový kôš
  sv: papperskorg
  see: waste container, bottle bank
  broader: waste container

bottle bank:
  da: glascontainer
  de: Glascontainer, Altglascontainer
  en: bottle bank, glass container
  es: contenedor de vidrio
  fr: colonne à verre, conteneur à verre
  it: campana del vetro
  nl: glascontainer, glasbol, glasbak
  pl: pojemnik na szkło
  pt: vidrão
  see: waste container, recycling, waste glass, litter bin, waste sorting
  broader: waste container

waste glass:
  de: Altglas
  en: waste glass
  es: vidrio usado
  fr: verre usagé
  it: vetro usato
  nl: glasafval
  pl: odpady szklane
  see: bottle bank
  broader: waste

billboard:
  de: Werbetafel, Plakatwand, Werbetafeln, Plakattafeln
  en: billboard
  es: valla publicitaria, soportes publicitarios
  fr: panneau publicitaire
  it: impianti pubblicitari, postazioni pubblicitarie, affissioni, cartelloni pubblicitari, spazi pubblicitari
  nl: reclamebord, reclamepaneel, reclameobject
  pl: billboard, tablice reklamowe
  see: street furniture, notice board, advertising column, outdoor advertising, information board
  broader: outdoor advertising

notice board:
  de: Anschlagtafel
  en: notice board
  fr: panneau d'affichage
  it: bacheca
  nl: aanplakbord, vrije plakplaats
  pl: tablica ogłoszeń
  see: billboard, advertising column
  broader: street furniture

advertising column:
  de: Litfaßsäule
  en: advertising column
  es: columna publicitaria
  fr: colonne Morris
  it: colonna pubblicitaria
  nl: aanplakzuil, reclamezuil, plakzuil
  pl: słup ogłoszeniowy
  see: billboard, notice board
  broader: street furniture

street art:
  bg: улично изкуство
  cs: street art
  da: gadekunst
  de: Straßenkunst
  el: τέχνη του δρόμου
  en: street art
  es: arte urbano
  et: tänavakunst
  fi: katutaide
  fr: art urbain, street art
  ga: ealaín sráide
  hr: ulična umjetnost
  hu: utcai művészet
  it: arte urbana, street art
  lt: gatvės menas
  lv: ielu māksla
  mt: arti tat-triq
  nl: straatkunst, kunst op straat
  pl: sztuka uliczna
  pt: arte urbana
  ro: arta stradală, street art, artă stradală
  sk: pouličné umenie
  sl: ulična umetnost
  sv: gatukonst
  see: public art, mural, graffiti, sculpture, sculptor
  broader: public art

mural:
  bg: стенопис
  cs: mural
  da: vægmaleri
  de: Wandbild, Wandmalerei
  el: τοιχογραφία
  en: mural
  es: mural
  et: seinamaaling
  fi: muraali
  fr: peinture murale, fresque murale, fresques
  ga: múrmhaisiú, múrmhaisithe
  hr: mural
  hu: falfestmény
  it: murales, murale
  lv: sienas gleznojums
  nl: muurschildering
  pl: mural
  pt: mural, murais
  ro: murală
  sk: nástenná maľba, nástenných malieb
  sl: stenska poslikava, mural
  sv: muralmålning
  see: street art, fresco, public art, sculpture, sculptor, graffiti
  broader: public art

disabled parking:
  bg: паркоместа за инвалиди
  cs: parkování pro invalidy
  da: handicapparkering
  de: Behindertenparkplatz, Behindertenparkplätze, Schwerbehindertenparkplatz, Rollstuhlparkplatz
  el: θέσεις στάθμευσης ΑμεΑ
  en: disabled parking, accessible parking
  es: aparcamiento para discapacitados, plazas movilidad reducida, aparcamiento minusválidos, plazas PMR, plazas minusválidos, aparcamiento movilidad reducida
  et: invaparkimine
  fi: invapysäköinti
  fr: stationnement handicapé, stationnement PMR, place handicapé
  hr: parking za invalide
  hu: mozgáskorlátozott parkoló
  it: parcheggio disabili, sosta disabili, stalli disabili, stalli per disabili, posti auto disabili, parcheggi per disabili, stalli invalidi, parcheggi invalidi, sosta invalidi, parcheggi riservati ai disabili
  lt: neįgaliųjų stovėjimo vietos
  lv: invalīdu stāvvietas
  nl: gehandicaptenparkeerplaats, mindervalideplaats, parkeerplaats voor personen met een handicap, invalidenparkeerplaats, parkeerplaatsen mindervaliden, mindervalidenparkeerplaats, andersvalidenparking, parkeerplaatsen voor gehandicapten, parkeerplaatsen handicap, mindervalideparking, mindervalideplaatsen
  pl: parking dla niepełnosprawnych, miejsca dla niepełnosprawnych, koperty dla niepełnosprawnych, miejsca parkingowe dla niepełnosprawnych
  pt: estacionamento para deficientes
  ro: parcare persoane cu dizabilități
  sk: parkovanie pre ZŤP
  sl: parkirišča za invalide
  sv: handikapparkering
  see: parking, accessibility, disabled parking permit
  broader: parking

parking meter:
  bg: паркометър, паркомат
  cs: parkovací automat
  da: parkeringsautomat
  de: Parkscheinautomat, Parkuhr, Parkautomat
  el: παρκόμετρο
  en: parking meter
  es: parquímetro
  et: parkimisautomaat
  fi: pysäköintiautomaatti
  fr: horodateur, parcmètre
  hr: parkirni sat, parkirni automat
  hu: parkolóóra, parkolóórák, parkolóautomata
  it: parcometro, parchimetro, parcometri
  lt: parkomatas
  lv: stāvvietas automāts
  nl: parkeerautomaat, parkeerautomaten, parkeermeter, ticketautomaat parkeren
  pl: parkomat, parkometr
  pt: parquímetro
  ro: parcometru
  sk: parkovací automat
  sl: parkomat
  sv: parkeringsautomat
  see: parking fee, parking permit, parking zone, pay-by-phone parking

parking ban:
  bg: забрана за паркиране
  cs: zákaz stání
  da: parkeringsforbud
  de: Parkverbot, Halteverbot, Parkverbotszone, Halteverbotszone
  el: απαγόρευση στάθμευσης
  en: parking ban
  es: prohibido aparcar
  et: parkimiskeeld
  fi: pysäköintikielto
  fr: stationnement interdit
  ga: cosc páirceála
  hr: zabrana parkiranja
  hu: várakozási tilalom
  it: divieto di sosta, divieti di fermata
  lt: draudimas stovėti
  lv: stāvēšanas aizliegums
  mt: projbizzjoni tal-parkeġġ
  nl: parkeerverbod, stilstaanverbod, stopverbod
  pl: zakaz parkowania
  pt: estacionamento proibido
  ro: parcare interzisă
  sk: zákaz státia
  sl: prepoved parkiranja
  sv: parkeringsförbud
  see: parking

loading zone:
  de: Ladezone, Lieferzone
  en: loading zone, loading bay
  es: carga y descarga, zona de carga y descarga
  fr: aire de livraison
  it: carico e scarico, stalli carico scarico, carico scarico
  nl: losplaats, laadzone, laad- en losplaats, laden en lossen, laad- en loszone
  pl: miejsca dostaw, strefa dostaw, miejsce dostaw
  see: parking, delivery

taxi rank:
  bg: таксиметрова стоянка
  cs: stanoviště taxi
  da: taxaholdeplads
  de: Taxistand, Taxistände
  el: πιάτσα ταξί
  en: taxi rank, taxi stand
  es: parada de taxi, parada de taxis, paradas de taxis
  et: taksopeatus
  fi: taksitolppa, taksiasema
  fr: station de taxi, station de taxis
  hr: taksi stajalište
  hu: taxiállomás
  it: posteggio taxi, stazi taxi, stalli taxi, aree sosta taxi, parcheggi taxi, stazionamento taxi
  lt: taksi aikštelė, taksi stotelė
  lv: taksometru stāvvieta
  nl: taxistandplaats, standplaatsen taxi, taxistandplaatsen, taxistaanplaats
  pl: postój taksówek, postoje taksówek
  pt: praça de táxis
  ro: stație de taxi
  sk: stanovište taxi
  sl: taksi postajališče
  sv: taxistation
  see: taxi, Uber, taxi driver, private hire

bus shelter:
  da: læskur
  de: Wartehäuschen, Fahrgastunterstand
  en: bus shelter
  es: marquesina
  fr: abribus, abri de bus
  it: pensilina
  nl: wachthuisje, schuilhuisje, abri, bushokje
  pl: wiata przystankowa
  pt: abrigo de passageiros
  sv: busskur
  see: bus stop, street furniture, bench, tram stop
  broader: street furniture

bicycle counter:
  cs: cyklosčítač
  da: cykeltæller
  de: Fahrradzählstelle, Radzählstelle, Fahrradzähler, Radverkehrszählung, Radfahrerzählung
  en: bicycle counter, bike counter, cycle count, cyclist count
  es: aforo de bicicletas, contador de bicicletas, contadores de bicis, contadores de bicicletas, conteo de ciclistas
  et: rattaloendur
  fi: pyörälaskuri
  fr: compteur vélo, comptage vélo, comptage des cyclistes
  hr: brojač biciklista
  hu: kerékpárszámláló
  it: contabici, conteggio biciclette, passaggi biciclette, conta bici, passaggi bici, conteggio ciclisti
  nl: fietstelpaal, fietstelpalen, fietstelling, fietsteller
  pl: licznik rowerów, liczniki rowerowe, liczniki rowerzystów, liczniki rowerów, pomiar ruchu rowerowego
  pt: contador de bicicletas
  sk: cyklosčítač
  sl: števec kolesarjev
  sv: cykelräknare
  see: traffic count, bicycle, bicycle traffic, cycle path
  broader: traffic count

mooring:
  de: Liegeplatz, Liegeplätze, Bootsliegeplatz
  en: mooring, berth, boat berth
  es: amarre, atraque
  et: sadamakoht, sadamakohti
  fi: laituripaikka
  fr: amarrage, place de port
  hr: vez za brod, nautički vez
  hu: kikötőhely
  it: ormeggio, posti barca, approdi, posto barca
  lv: piestātne
  mt: ormeġġ
  nl: ligplaats, aanlegplaats, afmeerplaats, aanmeerplaats
  pl: miejsce cumowania, przystań
  pt: amarração
  ro: dană
  sl: privez za plovila
  sv: båtplatser, båtplats, kajplats
  see: marina, seaport, jetty, port call, quay, mooring bollard

tram line:
  bg: трамвайна линия
  cs: tramvajové linky
  de: Straßenbahnlinie, Tramlinie
  en: tram line
  es: línea de tranvía, líneas de tranvía
  fi: ratikkalinja
  fr: ligne de tramway
  hr: tramvajska linija
  hu: villamosvonal
  it: linea tranviaria
  nl: tramlijn
  pl: linia tramwajowa, linie tramwajowe, trasy tramwajów, trasy tramwajowe
  sk: električková linka
  sv: spårvagnslinje
  see: transit route, tram, tram network, transit map, metro line, tram track
  broader: transit route

tram network:
  de: Straßenbahnnetz
  en: tram network
  es: red de tranvía
  fr: réseau de tramway
  it: rete tranviaria
  nl: tramnet
  pl: sieć tramwajowa
  see: tram line

disc parking zone:
  de: Parkscheibe, Parkscheibenzone
  en: disc parking zone, parking disc
  es: zona de disco horario
  fr: zone bleue
  it: zona disco, disco orario
  nl: blauwe zone
  pl: zegar parkingowy
  see: parking zone, short-stay parking, parking permit
  broader: parking zone

residents' parking:
  de: Anwohnerparken, Bewohnerparken, Bewohnerparkzone, Anwohnerparkplatz
  en: residents' parking
  es: aparcamiento de residentes, zona de residentes, aparcamiento residentes
  fr: stationnement résidentiel
  it: sosta residenti, parcheggi residenti, strisce gialle
  nl: bewonersparkeren, bewonerszone, bewonerskaartzone, vergunningsgebied
  pl: parkowanie dla mieszkańców, parkowanie mieszkańców
  see: parking permit, resident parking permit
  broader: parking

resident parking permit:
  bg: винетен стикер за паркиране
  cs: rezidentní parkovací karta
  de: Anwohnerparkausweis, Bewohnerparkausweis
  el: κάρτα στάθμευσης κατοίκων
  en: resident parking permit
  es: tarjetas de residente aparcamiento
  et: elaniku parkimisluba
  fr: carte de stationnement résident
  ga: cead páirceála cónaitheora
  hr: povlaštena parkirna karta
  hu: lakossági parkolási engedély
  it: pass residenti, permessi residenti, contrassegni residenti
  lv: iedzīvotāja stāvvietas karte
  mt: permess tal-parkeġġ għar-residenti
  nl: bewonerskaart, bewonersvergunning
  pl: abonament mieszkańca, karty parkingowe mieszkańców
  ro: abonament de parcare riveran
  sk: rezidentská parkovacia karta
  sl: parkirna dovolilnica za stanovalce
  see: residents' parking, parking permit
  broader: parking permit

underground car park:
  de: Tiefgarage
  en: underground car park
  es: aparcamiento subterráneo, parking subterráneo, parkings subterráneos, aparcamientos subterráneos
  fr: parking souterrain
  it: parcheggi interrati, parcheggi sotterranei
  nl: ondergrondse parking
  pl: parking podziemny
  see: parking garage
  broader: parking garage

coach parking:
  bg: паркинг за автобуси
  cs: parkoviště autobusů
  da: busparkering
  de: Busparkplatz, Reisebusparkplatz
  el: στάθμευση πούλμαν
  en: coach parking
  es: aparcamiento de autocares
  et: bussiparkla
  fi: linja-autojen pysäköinti
  fr: parking autocars
  ga: páirceáil cóistí
  hr: parkiralište za autobuse
  hu: buszparkoló
  it: parcheggio bus turistici, sosta bus turistici, stalli bus, parcheggi pullman
  lt: autobusų stovėjimo aikštelė
  lv: autobusu stāvvieta
  mt: parkeġġ tal-kowċis
  nl: autocar parking, touringcarparking, autocarparking, touringcar parkeerplaats, busparking
  pl: parking dla autokarów
  pt: estacionamento de autocarros
  ro: parcare autocare
  sk: parkovisko autobusov
  sl: parkirišče za avtobuse
  sv: bussparkering
  see: parking
  broader: parking
  see nl: touringcarhalte

motorhome site:
  bg: паркинг за кемпери
  cs: stání pro karavany
  da: autocamperplads
  de: Wohnmobilstellplatz, Wohnmobilstellplätze
  el: χώρος αυτοκινούμενων
  en: motorhome site
  es: área de autocaravanas, aparcamiento autocaravanas
  et: matkaautode parkla
  fi: matkaparkki
  fr: aire de camping-car
  hr: odmorište za kampere
  hu: lakóautó-parkoló
  it: aree camper, sosta camper, area sosta camper, area camper
  lt: kemperių aikštelė
  lv: kemperu stāvvieta
  mt: sit għall-campers
  nl: camperplaats, kampeerautoterrein
  pl: miejsca dla kamperów
  pt: área de autocaravanas
  ro: parcare autorulote
  sk: státie pre karavany
  sl: postajališče za avtodome
  sv: ställplats
  see: camping, campervan, touring caravan
  broader: camping

carpool car park:
  de: Mitfahrparkplatz, Pendlerparkplatz
  en: carpool car park
  es: aparcamiento para compartir coche
  fr: aire de covoiturage
  it: parcheggio carpooling
  nl: carpoolparking, carpoolplaats
  pl: parking carpoolingowy
  see: carpooling
  broader: parking

parking guidance:
  de: Parkleitroute, Parkleitsystem
  en: parking guidance
  es: guiado de aparcamiento
  fr: jalonnement des parkings
  it: indirizzamento ai parcheggi
  nl: parkeergeleiding, parkeergeleidingsroute, parkeerroute
  pl: naprowadzanie na parkingi
  see: parking occupancy

vehicle towing:
  bg: принудително преместване, вдигнат автомобил
  cs: odtah vozidel, odtažené auto, odtah
  de: Abschleppen, abgeschleppte Fahrzeuge, abgeschleppte Autos, abgeschleppt, abgeschleppte, abgeschlepptes Fahrzeug
  en: vehicle towing, towed car, towed away
  es: grúa municipal, coches retirados grúa, coches retirados, vehículos retirados, retirada de vehículos
  et: teisaldatud sõiduk
  fr: fourrière, mise en fourrière
  hr: odvoz vozila, odvoz auta
  hu: elszállított jármű
  it: rimozione veicoli, veicoli rimossi, rimozioni forzate, rimozione forzata
  nl: takelen, weggesleepte voertuigen, wegslepen, takeling, getakelde voertuigen, weggesleepte auto
  pl: odholowanie, holowanie, odholowany pojazd, odholowanie auta
  pt: reboque de veículos
  ro: ridicare mașini
  sk: odťah vozidiel, odtiahnuté auto, odťah
  sl: odvoz vozil, odvoz avta
  sv: fordonsflytt
  see: abandoned vehicle, vehicle pound, end-of-life vehicle
  see it: carro attrezzi

vehicle pound:
  de: Verwahrplatz
  en: vehicle pound
  es: depósito de vehículos, depósito municipal de vehículos
  fr: fourrière automobile
  it: depositeria
  nl: wegsleepdepot
  pl: parking depozytowy
  see: vehicle towing

30 km/h zone:
  de: Tempo 30, Tempo-30-Zone
  en: 30 km/h zone, 30 zone
  es: zona 30
  fr: zone 30
  it: zona 30, zone 30
  nl: zone 30, 30 km-zone, 30 km zones, zone30
  pl: strefa tempo 30, strefa 30
  pt: zona 30
  sv: 30-zon
  see: speed limit, speed camera, traffic calming
  broader: speed limit
  see it: isole ambientali

home zone:
  cs: obytná zóna
  da: opholds- og legeområde
  de: Spielstraße, verkehrsberuhigter Bereich
  el: δρόμος ήπιας κυκλοφορίας
  en: home zone, living street
  es: calle residencial, calles de plataforma única, plataforma única
  et: õueala
  fi: pihakatu
  fr: zone de rencontre
  hr: zona smirenog prometa
  hu: lakó-pihenő övezet
  it: zona residenziale
  nl: woonerf, woonerven
  pl: strefa zamieszkania
  pt: zona de coexistência
  sk: obytná zóna
  sl: območje umirjenega prometa
  sv: gångfartsområde
  see: speed limit, play street, traffic calming

play street:
  de: temporäre Spielstraße
  en: play street
  es: calle de juego
  fr: rue aux enfants
  it: strada del gioco
  nl: speelstraat
  pl: ulice do zabawy
  see: home zone

speed bump:
  de: Bremsschwelle, Bodenschwelle
  en: speed bump, speed hump
  es: badén, reductor de velocidad, resalto, badenes, resaltos
  fr: ralentisseur
  it: dossi, ?dosso, dossi artificiali, rallentatori
  nl: verkeersdrempel, ?drempel, verkeerskussen, verkeersplateau
  pl: próg zwalniający, progi zwalniające
  see: road safety, traffic calming
  broader: traffic calming

bollard:
  de: Poller, Sperrpfosten
  en: bollard
  es: bolardo
  fr: potelet, bollard
  it: dissuasori, paletti, dissuasori di sosta
  nl: paaltjes, antiparkeerpaal, afsluitpaal
  pl: słupek, słupki, pachołek
  see: street furniture, mooring bollard, boom barrier
  broader: street furniture

mooring bollard:
  de: Festmacherpoller
  en: mooring bollard
  es: noray
  fr: bitte d'amarrage
  it: bitta
  nl: bolder, meerpaal, meerpalen
  pl: poler
  see: bollard, mooring

gritting route:
  de: Streuroute, Streuplan, Räumplan
  en: gritting route
  es: ruta de esparcido de sal
  fr: circuit de salage
  it: percorso spargisale
  nl: strooiroute, strooiplan
  pl: trasy odśnieżania
  see: winter maintenance

cycle street:
  de: Fahrradstraße
  en: cycle street
  es: ciclocalle
  fr: vélorue
  it: strada ciclabile
  nl: fietsstraat, fietsstraten
  pl: ulica rowerowa
  see: cycle path
  broader: cycle path

bicycle pump:
  de: Fahrradpumpe
  en: bicycle pump
  es: inflador de bicicletas
  fr: pompe à vélo
  it: pompe bici
  nl: fietspomp
  pl: pompka rowerowa
  see: bicycle, bicycle repair station, bicycle workshop

bicycle repair station:
  de: Fahrradreparaturstation
  en: bicycle repair station
  es: punto de reparación de bicicletas
  fr: station de réparation vélo
  it: colonnine manutenzione bici
  nl: fietsreparatiezuil, fietsherstelpunt
  pl: stacja naprawy rowerów
  see: bicycle pump, bicycle workshop

bicycle workshop:
  de: Fahrradwerkstatt
  en: bicycle workshop, bicycle repair
  es: taller de bicicletas
  fr: atelier vélo
  it: ciclofficina
  nl: fietsherstel
  pl: serwis rowerowy
  see: bicycle pump, bicycle repair station

footpath:
  da: gangsti
  de: Fußweg
  en: footpath, walkway
  es: camino peatonal, senda peatonal
  et: jalgtee
  fi: kävelytie
  fr: chemin piéton
  hu: gyalogút, gyalogutak
  it: percorso pedonale
  nl: voetweg, voetwegen, trage weg, trageweg, trage wegen
  pl: ciąg pieszy, ?ścieżka, ścieżka piesza
  sv: gångväg
  see: pedestrian, hiking, farm track, drove road, pedestrian crossing, pavement, pedestrian zone
  see de: Trampelpfad

farm track:
  de: Feldweg, Wirtschaftsweg
  en: farm track, rural track
  es: camino rural
  fr: chemin rural
  it: strada vicinale, strade rurali, strade poderali
  nl: landweg, buurtweg, buurtwegen
  pl: droga polna
  see: footpath
  broader: road

road network:
  bg: пътна мрежа
  cs: silniční síť
  da: vejnet
  de: Straßennetz, Wegenetz
  el: οδικό δίκτυο
  en: road network
  es: red viaria, red de carreteras
  et: teedevõrk, teedevõrgu
  fi: tieverkko
  fr: réseau routier
  ga: líonra bóithre
  hr: cestovna mreža
  hu: úthálózat, úthálózatok
  it: rete stradale, grafo stradale, ?viabilità, grafo viario
  lt: kelių tinklas
  lv: ceļu tīkls
  mt: netwerk tat-toroq
  nl: wegennet, wegenregister, NWB
  pl: sieć drogowa, sieć dróg, sieć ulic
  pt: rede viária
  ro: rețea rutieră
  sk: cestná sieť
  sl: cestno omrežje
  sv: vägnät
  see: road, street directory, road section, road centreline, carriageway, avenue
  broader: road

road centreline:
  de: Straßenachse
  en: road centreline
  es: ejes viarios
  fr: filaire de voirie, filaire de voies
  it: assi stradali
  nl: straatas, wegassen
  pl: oś drogi
  see: road network, street directory, road section

regional road:
  de: Landesstraße, Landstraße
  en: regional road
  es: carretera autonómica
  fr: route régionale
  it: strada regionale
  nl: gewestweg, provinciale weg, gewestwegen, provinciale wegen
  pl: droga wojewódzka
  see: road, county road
  broader: road

county road:
  de: Kreisstraße
  en: county road
  es: carretera provincial
  fr: route départementale
  it: strada provinciale, strade provinciali, viabilità provinciale
  nl: districtsweg
  pl: droga powiatowa
  see: regional road
  broader: road

ring road:
  de: Ringstraße
  en: ring road
  es: circunvalación
  fr: rocade, périphérique
  it: tangenziale, circonvallazione
  nl: ringweg, rondweg
  pl: obwodnica
  ro: centură
  see: motorway, bypass road
  broader: road

bypass road:
  de: Umgehungsstraße, Ortsumgehung
  en: bypass road, bypass
  es: variante de población
  fi: ohitustie
  fr: contournement routier
  it: variante stradale
  nl: omleidingsweg
  see: ring road, motorway
  broader: road

kilometre post:
  de: Kilometerstein, Kilometrierung
  en: kilometre post
  es: punto kilométrico, hito kilométrico
  fr: borne kilométrique
  it: progressive ettometriche, cippi chilometrici, progressive chilometriche
  nl: kilometerpaal, hectometerpaal, referentiepunten wegen, hectometrering
  pl: pikietaż, słupek kilometrowy, słupki kilometrowe
  see: road section

signpost:
  bg: пътепоказател
  cs: rozcestník
  da: vejviser
  de: Wegweiser, Beschilderung
  el: πινακίδα κατεύθυνσης
  en: signpost
  es: señalización direccional, poste indicador
  et: teeviit
  fi: tienviitta
  fr: panneau directionnel
  ga: cuaille eolais
  hr: putokaz
  hu: útjelző tábla
  it: segnaletica direzionale
  lt: kelrodis
  lv: ceļa rādītājs
  mt: tabella tad-direzzjoni
  nl: wegwijzer, bewegwijzering
  pl: drogowskaz
  pt: placa de direção
  ro: indicator de direcție
  sk: smerovník
  sl: kažipot
  sv: vägvisare
  see: traffic sign
  broader: traffic sign

information board:
  de: Infotafel, Informationstafel, Infotafeln, Informationstafeln
  en: information board, information display
  es: panel informativo
  fr: panneau d'information
  it: pannello informativo
  nl: infobord
  pl: tablica informacyjna
  see: billboard, variable message sign, display case, information kiosk
  broader: street furniture
  see de: Anzeigetafel
  see nl: digitale borden

display case:
  de: Schaukasten, Schaukästen
  en: display case
  es: vitrina
  fr: vitrine d'affichage
  it: vetrina espositiva
  nl: infokast
  pl: gabloty
  see: information board

direction of travel:
  de: Fahrtrichtung
  en: direction of travel
  es: sentido de circulación, sentido de las calles, sentidos de circulación
  fr: sens de circulation
  it: senso di marcia
  pl: kierunek jazdy, kierunek ruchu
  nl: ?rijrichting
  see: one-way street

footfall:
  de: Passantenfrequenz, Passantenzählung, Fußgängerzählung, Passanten
  en: footfall, pedestrian count
  es: aforo peatonal, afluencia de peatones, conteo de peatones, afluencia de gente
  fi: jalankulkijamäärät
  fr: comptage piétons
  hr: brojanje pješaka
  hu: gyalogosszámlálás
  it: flussi pedonali, conteggio pedoni, passaggi pedoni, contapersone
  nl: druktemeting, passantentelling, ?passanten, voetgangerstelling
  pl: natężenie ruchu pieszego, liczba pieszych
  pt: contagem de peões, fluxo pedonal
  ro: numărare pietoni
  sk: sčítanie chodcov
  sl: štetje pešcev
  see: pedestrian, visitor numbers, pedestrian traffic, shopping street, people counting
  broader: people counting
  see pl: tłok
  see de: Gedränge

vehicle stock:
  de: Fahrzeugbestand, Kfz-Bestand, Pkw-Bestand, Kraftfahrzeugbestand, Autobestand
  en: vehicle stock
  es: parque de vehículos, parque móvil, parque automovilístico, censo de vehículos, padrón de vehículos
  fi: ajoneuvokanta, autokanta
  fr: parc automobile
  it: parco circolante, parco veicolare, parco veicoli, veicoli circolanti, autovetture circolanti, parco auto, parco autovetture
  nl: voertuigenpark, wagenpark, motorvoertuigenpark
  pl: liczba pojazdów, zarejestrowane pojazdy, liczba aut, liczba samochodów
  see: vehicle registration, vehicle, car ownership, fleet management, vehicle fleet, vehicle age

quay:
  de: ?Kai, Kaimauer
  en: quay
  es: muelle
  fr: quai portuaire, ?quai
  it: banchina
  lt: krantinė
  nl: kaai, kade
  pl: nabrzeże
  pt: cais
  ro: cheu
  see: port call, seaport, harbour basin, mooring, jetty
  see nl: kaainummer

harbour basin:
  de: Hafenbecken
  en: harbour basin, ?dock
  es: dársena
  fr: bassin portuaire
  it: darsena
  nl: ?dokken
  pl: basen portowy
  see: quay

jetty:
  de: ?Steg, ?Anleger, Bootssteg, Anlegestelle
  en: jetty, landing stage
  es: embarcadero, pantalán, pantalanes
  fr: ponton, embarcadère
  it: pontile
  nl: aanlegsteiger, steiger
  pl: pomost, molo
  see: mooring, quay

canal lock:
  da: sluse
  de: Schleuse
  en: canal lock
  es: esclusa
  fi: sulku, sulun
  fr: écluse
  hu: zsilip
  it: conca di navigazione
  nl: sluis, sluizen
  pl: śluza
  pt: eclusa
  ro: ecluză
  sv: sluss
  see: inland waterway, inland shipping, barge, lock passage

fence:
  de: Zaun, Zäune
  en: fence
  es: ?valla, vallado
  fr: clôture
  it: recinzione
  nl: hekwerk, omheining, ?hek
  pl: ogrodzenie, płot
  see: street furniture, construction fence

construction fence:
  de: Bauzaun, Bauzäune
  en: construction fence
  es: valla de obra
  fr: clôture de chantier
  it: recinzione di cantiere
  nl: bouwhek
  pl: ogrodzenie budowlane
  see: fence
  broader: fence

lamp post:
  bg: стълб за осветление
  cs: stožár veřejného osvětlení
  da: lygtepæl
  de: Laternenmast, Lichtmast, Straßenlaterne
  el: ιστός φωτισμού
  en: lamp post, streetlight
  es: farola, punto de luz
  et: valgustuspost
  fi: valaisinpylväs
  fr: lampadaire, candélabre
  ga: cuaille lampa
  hr: rasvjetni stup
  hu: lámpaoszlop
  it: lampione, pali luce, punti luce, pali illuminazione, centri luminosi, pali dell'illuminazione
  lt: apšvietimo stulpas
  lv: laternas stabs
  mt: arblu tad-dawl
  nl: lantaarnpaal, lichtmast, lantaarnpalen, verlichtingspaal, straatlantaarn
  pl: latarnia uliczna, latarnie, słup oświetleniowy
  pt: poste de luz, poste de iluminação
  ro: stâlpi de iluminat, stâlp de iluminat
  sk: stožiar verejného osvetlenia
  sl: drog javne razsvetljave
  sv: lyktstolpe
  see: street lighting, light fixture, light failure, gas lamp
  broader: street lighting

electrical cabinet:
  de: Schaltschrank, Verteilerkasten, Stromkasten
  en: electrical cabinet, street cabinet
  es: cuadro eléctrico, cuadro de mando eléctrico, cuadros de alumbrado
  fr: armoire électrique
  it: quadro elettrico, quadri elettrici
  nl: elektriciteitskast, schakelkast
  pl: szafa elektryczna, rozdzielnica
  see: electrical installation

manhole:
  de: Kanalschacht
  en: manhole
  es: pozo de registro
  fr: regard d'égout
  hr: šaht
  it: tombino, pozzetti
  nl: rioolput, inspectieput
  pl: studzienka, studzienki kanalizacyjne
  see: sewerage, storm drain, manhole cover, road drainage

manhole cover:
  de: Kanaldeckel
  en: manhole cover
  es: tapa de alcantarilla
  fr: plaque d'égout
  it: chiusino
  nl: putdeksel
  pl: właz kanałowy
  see: manhole, storm drain

storm drain:
  de: Gully, Straßenablauf, Sinkkasten, Gullys, Gullis, Straßenabläufe
  en: storm drain, gully
  es: imbornal, sumidero
  fr: bouche d'égout, avaloir
  it: caditoie
  nl: straatkolk, kolken, rioolkolk
  pl: wpust uliczny, wpusty uliczne
  pt: sarjeta
  see: manhole, manhole cover
