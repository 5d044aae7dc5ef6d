# Streets, public space and transport: narrow subjects of open data portals. See ../../compile.c.

house number:
  de: Hausnummer
  en: house number
  es: número de portal, número de policía, números de portal, portales números, numeración de calles
  fr: numéro de voirie
  it: numero civico, numeri civici, ?civici, numerazione civica, accessi esterni
  nl: huisnummer, adrespunt, adrespunten, adresposities
  pl: numer domu, numery domów, punkty adresowe
  see: address

street directory:
  de: Straßenverzeichnis, Straßenliste
  en: street directory, street list
  es: callejero
  fr: filaire de voies, liste des rues
  it: stradario, viario, toponimi stradali, aree di circolazione, elenco vie, elenco delle vie, elenco strade, odonimi, toponomastica
  nl: stratenlijst, straatnamen, stratenregister, straatnamenlijst, straatnaamregister
  pl: wykaz ulic, spis ulic, rejestr ulic
  see: street name, road network

pedestrian zone:
  de: Fußgängerzone, Fußgängerbereich, autofrei
  en: pedestrian zone, pedestrian area, car-free
  es: zona peatonal, calle peatonal, área peatonal
  fr: zone piétonne, aire piétonne
  it: area pedonale, aree pedonali, zona pedonale, circolazione pedonale, isole pedonali, zone pedonali, pedonalizzazioni
  nl: voetgangerszone, voetgangersgebied, voetgangersstraat, autovrij, wandelzone
  pl: strefa piesza, deptak
  see: pedestrian

pavement:
  de: Gehweg, Bürgersteig, Gehsteig, Trottoir, Gehwegbreite
  en: pavement, sidewalk
  es: acera
  fr: trottoir
  it: marciapiede
  nl: voetpad, stoep, trottoir, voetpaden
  pl: chodnik, chodniki
  see: pedestrian

pedestrian crossing:
  de: Zebrastreifen, Fußgängerüberweg
  en: pedestrian crossing, crosswalk
  es: paso de peatones, paso de cebra, pasos de peatones
  fr: passage piéton
  it: attraversamento pedonale, strisce pedonali, passaggi pedonali
  nl: zebrapad, oversteekplaats, voetgangersoversteek, zebrapaden
  pl: przejście dla pieszych
  see: pedestrian

road marking:
  de: Fahrbahnmarkierung, Straßenmarkierung
  en: road marking
  es: marcas viales, señalización horizontal
  fr: marquage au sol
  it: segnaletica orizzontale
  nl: wegmarkering
  pl: oznakowanie poziome
  see: traffic sign

speed camera:
  de: Blitzer, Radarfalle, Geschwindigkeitsmessung
  en: speed camera
  es: radar de velocidad, radares fijos, cinemómetro
  fr: radar automatique
  it: autovelox, velox, rilevatori di velocità, controllo velocità, misuratori di velocità
  nl: flitspaal, trajectcontrole, flitspalen, flitser, snelheidscamera, snelheidscontrole, flitslocatie
  pl: fotoradar
  see: speed limit

one-way street:
  de: Einbahnstraße
  en: one-way street
  es: sentido único
  fr: sens unique
  it: senso unico
  nl: eenrichtingsverkeer, ?rijrichting, eenrichtingsstraat
  pl: ulica jednokierunkowa
  see: direction of travel

road closure:
  de: Straßensperrung, Umleitung, ?Sperrung
  en: road closure, detour
  es: corte de tráfico, cortes de calles, ?desvío, calles cortadas, carreteras cortadas
  fr: déviation, route barrée
  it: chiusura strade, ?deviazione, strade chiuse, chiusure stradali, chiusura al traffico, modifiche alla viabilità, interruzioni stradali
  nl: omleiding, wegafsluiting, afgesloten straten, stremming
  pl: objazd, zamknięcie drogi, zamknięte ulice, zamknięcia dróg, zamknięcia ulic, utrudnienia w ruchu
  see: road works

restricted traffic zone:
  de: Zufahrtsbeschränkung, Zufahrtskontrolle
  en: restricted traffic zone
  es: zona de tráfico restringido, zonas de acceso restringido, áreas de prioridad residencial
  fr: zone à trafic limité
  it: ZTL, zona a traffico limitato, zone a traffico limitato
  nl: autoluw, toegangsbeperking, autovrij gebied, autoluwe zone
  pl: strefa ograniczonego ruchu
  see: low-emission zone

bench:
  de: Sitzbank, Sitzbänke, Parkbank, Parkbänke, ?Bänke, Ruhebank
  en: bench, benches
  es: bancos públicos, ?bancos, bancos para sentarse, bancos de la calle
  fr: banc public, bancs
  it: panchina, panchine
  nl: zitbank, zitmeubilair, bankjes, ?banken, rustbank, straatbank
  pl: ławka, ławki, ławek, ławeczki
  see: street furniture

litter bin:
  de: Papierkorb, Papierkörbe, Mülleimer, Abfalleimer, Abfallbehälter
  en: litter bin, trash can
  es: papelera
  fr: corbeille de rue, corbeille
  it: cestino, cestini, cestini portarifiuti, cestini stradali, gettacarte
  nl: papiermand, vuilnisbak, afvalbak, prullenbak, straatvuilbak, afvalkorf, afvalkorven, vuilbak
  pl: kosz na śmieci, kosze na śmieci, kosze uliczne
  see: waste container

bottle bank:
  de: Glascontainer, Altglas, Altglascontainer
  en: bottle bank, glass container
  es: contenedor de vidrio
  fr: colonne à verre, conteneur à verre
  it: campana del vetro
  nl: glascontainer, glasbol, glasbak
  pl: pojemnik na szkło
  see: waste container, recycling

fountain:
  de: Brunnen, Springbrunnen, Zierbrunnen
  en: fountain
  es: fuente ornamental
  fr: fontaine
  it: fontana
  nl: fontein, sierfontein
  pl: fontanna
  see: drinking fountain

billboard:
  de: Werbetafel, Plakatwand, Litfaßsäule, Werbetafeln, Plakattafeln
  en: billboard, notice board
  es: valla publicitaria, soportes publicitarios
  fr: panneau d'affichage, panneau publicitaire
  it: impianti pubblicitari, postazioni pubblicitarie, affissioni, cartelloni pubblicitari, spazi pubblicitari
  nl: aanplakbord, reclamebord, aanplakzuil, reclamezuil, reclamepaneel, plakzuil, reclameobject, vrije plakplaats
  pl: tablica ogłoszeń, billboard, słup ogłoszeniowy, tablice reklamowe
  see: street furniture

town square:
  de: Stadtplatz, Stadtplätze, ?Platz, ?Plätze
  en: town square, ?square
  es: plaza pública, ?plaza
  fr: place publique
  it: piazza, piazze
  nl: plein, pleinen
  pl: plac miejski, ?plac
  see: public space

street art:
  de: Straßenkunst, Graffiti, Wandbild
  en: street art, graffiti, mural
  es: arte urbano, grafiti
  fr: art urbain, graffiti
  it: arte urbana, murales
  nl: straatkunst, kunst op straat, graffiti
  pl: sztuka uliczna, mural, graffiti
  see: public art

disabled parking:
  de: Behindertenparkplatz, Behindertenparkplätze, Schwerbehindertenparkplatz
  en: disabled parking, accessible parking
  es: aparcamiento para discapacitados, plazas movilidad reducida, aparcamiento minusválidos, plazas PMR, plazas minusválidos, aparcamiento movilidad reducida
  fr: stationnement handicapé, stationnement PMR
  it: parcheggio disabili, sosta disabili, stalli disabili, stalli per disabili, posti auto disabili, parcheggi per disabili, stalli invalidi, parcheggi invalidi, sosta invalidi, parcheggi riservati ai disabili
  nl: gehandicaptenparkeerplaats, mindervalideplaats, parkeerplaats voor personen met een handicap, invalidenparkeerplaats, parkeerplaatsen mindervaliden, mindervalidenparkeerplaats, andersvalidenparking, parkeerplaatsen voor gehandicapten, parkeerplaatsen handicap
  pl: parking dla niepełnosprawnych, miejsca dla niepełnosprawnych, koperty dla niepełnosprawnych, miejsca parkingowe dla niepełnosprawnych
  see: parking, accessibility

parking meter:
  de: Parkscheinautomat, Parkuhr, Parkautomat
  en: parking meter
  es: parquímetro
  fr: horodateur, parcmètre
  it: parcometro, parchimetro, parcometri
  nl: parkeerautomaat, parkeerautomaten, parkeermeter, ticketautomaat parkeren
  pl: parkomat, parkometr
  see: parking fee

parking ban:
  de: Parkverbot, Halteverbot, Parkverbotszone, Halteverbotszone
  en: parking ban
  es: prohibido aparcar
  fr: stationnement interdit
  it: divieto di sosta, divieti di fermata
  nl: parkeerverbod, stilstaanverbod, stopverbod
  pl: zakaz parkowania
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
  de: Taxistand, Taxistände
  en: taxi rank, taxi stand
  es: parada de taxi
  fr: station de taxi
  it: posteggio taxi, stazi taxi, stalli taxi, aree sosta taxi, parcheggi taxi, stazionamento taxi
  nl: taxistandplaats, standplaatsen taxi, taxistandplaatsen, taxistaanplaats
  pl: postój taksówek, postoje taksówek
  see: taxi

bus shelter:
  de: Wartehäuschen, Fahrgastunterstand
  en: bus shelter
  es: marquesina
  fr: abribus
  it: pensilina
  nl: wachthuisje, schuilhuisje, abri, bushokje
  pl: wiata przystankowa
  see: bus stop

bicycle counter:
  de: Fahrradzählstelle, Radzählstelle, Fahrradzähler, Radverkehrszählung
  en: bicycle counter, bike counter, cycle count
  es: aforo de bicicletas, contador de bicicletas, contadores de bicis, contadores de bicicletas
  fr: compteur vélo, comptage vélo
  it: contabici, conteggio biciclette, passaggi biciclette, conta bici, flussi ciclabili, passaggi bici
  nl: fietstelpaal, fietstelpalen, fietstelling, fietsteller, fietsintensiteit
  pl: licznik rowerów, liczniki rowerowe, liczniki rowerzystów, liczniki rowerów
  see: traffic count, bicycle

mooring:
  de: Liegeplatz, Liegeplätze, Anlegestelle
  en: mooring, berth
  es: amarre, atraque
  fr: amarrage
  it: ormeggio, posti barca, approdi
  nl: ligplaats, meerpaal, steiger, aanlegplaats, afmeerplaats, aanmeerplaats
  pl: miejsce cumowania, przystań
  see: marina, seaport

tram line:
  de: Straßenbahnlinie, Tramlinie, Straßenbahnnetz
  en: tram line, tram network
  es: línea de tranvía, líneas de tranvía, red de tranvía
  fr: ligne de tramway
  it: linea tranviaria, rete tranviaria
  nl: tramlijn, tramnet
  pl: linia tramwajowa, linie tramwajowe, trasy tramwajów, trasy tramwajowe
  see: transit route, tram

parking zone:
  de: Parkzone, Parkraumbewirtschaftung, Parkgebührenzone, Parkscheibe, Parkscheibenzone
  en: parking zone
  es: zona azul, estacionamiento regulado, zona ORA
  fr: stationnement payant, zone bleue
  it: strisce blu, sosta a pagamento, sosta tariffata, sosta regolamentata, zone di sosta, ambiti di sosta, parcheggi a pagamento
  nl: parkeerzone, parkeertariefzone, betaald parkeren, blauwe zone, tariefzone parkeren, parkeerregime, parkeergebied
  pl: strefa płatnego parkowania, strefa parkowania, płatne parkingi
  see: parking permit, parking fee, parking

residents' parking:
  de: Anwohnerparken, Bewohnerparken, Bewohnerparkzone, Anwohnerparkplatz, Anwohnerparkausweis, Bewohnerparkausweis
  en: residents' parking
  es: aparcamiento de residentes, zona de residentes, tarjetas de residente aparcamiento, aparcamiento residentes
  fr: stationnement résidentiel
  it: sosta residenti, pass residenti, permessi residenti, contrassegni residenti, parcheggi residenti, strisce gialle
  nl: bewonersparkeren, bewonerskaart, bewonerszone, bewonerskaartzone, bewonersvergunning, parkeervergunning, vergunningsgebied
  pl: abonament mieszkańca, parkowanie dla mieszkańców, karty parkingowe mieszkańców, parkowanie mieszkańców
  see: parking permit

multi-storey car park:
  de: Parkhaus, Parkhäuser, Tiefgarage
  en: multi-storey car park, parking garage, underground car park
  es: aparcamiento subterráneo, parking subterráneo, parkings subterráneos, aparcamientos subterráneos
  fr: parking souterrain, parking couvert, parking en ouvrage
  it: autorimessa, parcheggio multipiano, parcheggi in struttura, parcheggi interrati, parcheggi sotterranei, autosilo
  nl: parkeergarage, parkeergebouw, rotatieparking, ondergrondse parking, buurtparking
  pl: parking podziemny, parking wielopoziomowy
  see: parking

coach parking:
  de: Busparkplatz, Reisebusparkplatz
  en: coach parking
  es: aparcamiento de autocares
  fr: parking autocars
  it: parcheggio bus turistici, sosta bus turistici, stalli bus, parcheggi pullman
  nl: autocar parking, touringcarparking, autocarparking, touringcar parkeerplaats, touringcarhalte
  pl: parking dla autokarów
  see: parking

motorhome site:
  de: Wohnmobilstellplatz, Wohnmobil, Wohnmobilstellplätze
  en: motorhome site, motorhome, campervan
  es: autocaravana, área de autocaravanas, aparcamiento autocaravanas
  fr: camping-car
  it: aree camper, camper, sosta camper
  nl: camperplaats, kampeerauto, camper, mobilhome, kampeerautoterrein
  pl: kamper, kampery
  see: camping

carpooling:
  de: Fahrgemeinschaft, Mitfahrparkplatz, Pendlerparkplatz
  en: carpooling
  es: viaje compartido
  fr: covoiturage
  it: carpooling, car pooling
  nl: carpool, carpoolparking, carpoolplaats
  pl: wspólne przejazdy, carpooling
  see: car sharing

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
  de: Abschleppen, abgeschleppte Fahrzeuge, abgeschleppte Autos, abgeschleppt, abgeschleppte
  en: vehicle towing
  es: grúa municipal, coches retirados grúa, coches retirados, vehículos retirados, depósito de vehículos, retirada de vehículos
  fr: fourrière
  it: rimozione veicoli, veicoli rimossi, rimozioni forzate, rimozione forzata, carro attrezzi, depositeria
  nl: takelen, weggesleepte voertuigen, wegslepen, takeling, getakelde voertuigen
  pl: odholowanie, holowanie
  see: abandoned vehicle

30 km/h zone:
  de: Tempo 30, Tempo-30-Zone
  en: 30 km/h zone
  es: zona 30
  fr: zone 30
  it: zona 30, zone 30, isole ambientali
  nl: zone 30, 30 km-zone, 30 km zones, zone30
  pl: strefa tempo 30, strefa 30
  see: speed limit

home zone:
  de: Spielstraße, verkehrsberuhigter Bereich
  en: home zone, living street
  es: calle residencial, calles de plataforma única, plataforma única
  fr: zone de rencontre
  it: zona residenziale
  nl: woonerf, woonerven, speelstraat
  pl: strefa zamieszkania, ulice do zabawy
  see: speed limit

speed bump:
  de: Bremsschwelle, Bodenschwelle
  en: speed bump, speed hump
  es: badén, reductor de velocidad, resalto, badenes, resaltos
  fr: ralentisseur
  it: dossi, ?dosso, dossi artificiali, rallentatori
  nl: verkeersdrempel, ?drempel, verkeersplateau, snelheidsremmer, verkeerskussen
  pl: próg zwalniający, progi zwalniające
  see: road safety

roundabout:
  de: Kreisverkehr
  en: roundabout
  es: rotonda, glorieta
  fr: rond-point, giratoire
  it: rotatoria, rotatorie
  nl: rotonde
  pl: rondo, ?ronda
  see: intersection

bollard:
  de: Poller, Sperrpfosten
  en: bollard
  es: bolardo, noray
  fr: potelet, bollard
  it: dissuasori, bitta, paletti, dissuasori di sosta
  nl: bolder, paaltjes, antiparkeerpaal, afsluitpaal
  pl: słupek, słupki, pachołek
  see: street furniture

pothole:
  de: Schlagloch, Schlaglöcher
  en: pothole
  es: bache, baches, socavones
  fr: nid-de-poule
  it: buche stradali, buche
  nl: putten in de weg, gaten in de weg
  pl: dziury w jezdni, ubytki nawierzchni
  see: road condition

winter road service:
  de: Winterdienst, Streudienst, Schneeräumung, Streuroute, Streuplan, Räumplan
  en: winter road service, gritting
  es: vialidad invernal, quitanieves
  fr: déneigement, salage
  it: piano neve, sgombero neve, spargimento sale
  nl: strooiroute, gladheidsbestrijding, strooiplan, winterdienst, strooien
  pl: odśnieżanie, zimowe utrzymanie dróg, odśnieżanie ulic, odśnieżanie dróg
  see: road maintenance

cycle street:
  de: Fahrradstraße
  en: cycle street
  es: ciclocalle
  fr: vélorue
  it: strada ciclabile
  nl: fietsstraat, fietsstraten
  pl: ulica rowerowa
  see: cycle path

bicycle pump:
  de: Fahrradpumpe, Fahrradreparaturstation, Fahrradwerkstatt
  en: bicycle pump, bicycle repair station
  es: taller de bicicletas
  fr: pompe à vélo
  it: ciclofficina, colonnine manutenzione bici, pompe bici
  nl: fietspomp, fietsherstel, fietsreparatiezuil, fietsherstelpunt
  pl: stacja naprawy rowerów
  see: bicycle

footpath:
  de: Fußweg, Feldweg, Wirtschaftsweg
  en: footpath
  es: camino peatonal, camino rural, vía pecuaria
  fr: chemin rural, chemin piéton
  it: percorso pedonale, strada vicinale, strade rurali, strade poderali
  nl: voetweg, trage weg, trageweg, buurtweg, trage wegen, buurtwegen, voetwegen
  pl: ciąg pieszy, ?ścieżka, ścieżka piesza, droga polna
  see: pedestrian, hiking

road network:
  de: Straßennetz, Wegenetz, Straßenachse, Straßenabschnitt
  en: road network
  es: red viaria, red de carreteras, ejes viarios, tramos de calle
  fr: réseau routier, filaire de voirie
  it: rete stradale, grafo stradale, archi stradali, ?viabilità, grafo viario, assi stradali, elementi stradali
  nl: wegennet, wegenregister, wegsegment, straatas, wegvak, wegassen, wegvakken, NWB
  pl: sieć drogowa, sieć dróg, sieć ulic
  see: road

regional road:
  de: Landesstraße, Kreisstraße, Landstraße
  en: regional road
  es: carretera autonómica, carretera provincial
  fr: route départementale
  it: strada provinciale, strade provinciali, strada regionale, viabilità provinciale
  nl: gewestweg, provinciale weg, gewestwegen, provinciale wegen
  pl: droga wojewódzka, droga powiatowa
  see: road

ring road:
  de: Ringstraße, Umgehungsstraße, Ortsumgehung
  en: ring road
  es: circunvalación
  fr: rocade, périphérique
  it: tangenziale, circonvallazione
  nl: ringweg, rondweg
  pl: obwodnica
  see: motorway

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
  de: Wegweiser, Beschilderung
  en: signpost
  es: señalización direccional, poste indicador
  fr: panneau directionnel
  it: segnaletica direzionale
  nl: wegwijzer, bewegwijzering
  pl: drogowskaz
  see: traffic sign

information board:
  de: Infotafel, Informationstafel, Anzeigetafel, Infotafeln, Informationstafeln, Schaukasten, Schaukästen
  en: information board, information display
  es: panel informativo
  fr: panneau d'information
  it: pannello informativo, pannelli a messaggio variabile
  nl: infobord, digitale borden
  pl: tablica informacyjna, gabloty
  see: billboard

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
  es: aforo peatonal, afluencia de peatones, conteo de peatones
  fr: comptage piétons
  it: flussi pedonali, conteggio pedoni, passaggi pedoni, contapersone
  nl: druktemeting, passantentelling, ?passanten, voetgangerstelling
  pl: natężenie ruchu pieszego, liczba pieszych
  see: pedestrian, visitor numbers

occupation of public space:
  de: Sondernutzung
  en: occupation of public space
  es: ocupación de la vía pública
  fr: occupation du domaine public
  it: occupazione suolo pubblico, occupazione di suolo pubblico, occupazioni del suolo pubblico, concessioni suolo pubblico
  nl: inname openbaar domein, innames openbare weg, inname van het openbaar domein, GIPOD
  pl: zajęcie pasa drogowego
  see: event permit, public space, permit

vehicle stock:
  de: Fahrzeugbestand, Kfz-Bestand, Pkw-Bestand, Kraftfahrzeugbestand, Autobestand
  en: vehicle stock
  es: parque de vehículos, parque móvil, parque automovilístico, censo de vehículos, padrón de vehículos
  fr: parc automobile
  it: parco circolante, parco veicolare, parco veicoli, veicoli circolanti, autovetture circolanti, parco auto, parco autovetture
  nl: voertuigenpark, autobezit, wagenpark, motorvoertuigenpark
  pl: liczba pojazdów, zarejestrowane pojazdy
  see: vehicle registration, vehicle

quay:
  de: ?Kai, Kaimauer, Hafenbecken
  en: quay, ?dock
  es: muelle, dársena
  fr: quai portuaire
  it: banchina, darsena
  nl: kaai, kade, ?dokken, kaainummer
  pl: nabrzeże, basen portowy
  see: port call, seaport

jetty:
  de: ?Steg, ?Anleger, Bootssteg
  en: jetty, landing stage
  es: embarcadero, pantalán, pantalanes
  fr: ponton, embarcadère
  it: pontile
  nl: aanlegsteiger
  pl: pomost, molo
  see: mooring

canal lock:
  de: Schleuse
  en: canal lock
  es: esclusa
  fr: écluse
  it: conca di navigazione
  nl: sluis, sluizen
  pl: śluza
  see: inland waterway

lighthouse:
  de: Leuchtturm
  en: lighthouse
  es: ?faro
  fr: phare
  nl: vuurtoren
  pl: latarnia morska
  see: nautical chart

fence:
  de: Zaun, Zäune, Bauzaun, Bauzäune
  en: fence
  es: ?valla, vallado
  fr: clôture
  it: recinzione
  nl: hekwerk, omheining, ?hek
  pl: ogrodzenie, płot
  see: street furniture

lamp post:
  de: Laternenmast, Lichtmast, Straßenlaterne
  en: lamp post, streetlight
  es: farola, punto de luz
  fr: lampadaire, candélabre
  it: lampione, pali luce, punti luce, pali illuminazione, centri luminosi, corpi illuminanti
  nl: lantaarnpaal, lichtmast, lantaarnpalen, verlichtingspaal, straatlantaarn, openbare verlichting
  pl: latarnia uliczna, latarnie, słup oświetleniowy
  see: street lighting

electrical cabinet:
  de: Schaltschrank, Verteilerkasten, Stromkasten
  en: electrical cabinet
  es: cuadro eléctrico, cuadro de mando eléctrico, cuadros de alumbrado
  fr: armoire électrique
  it: quadro elettrico, quadri elettrici
  nl: elektriciteitskast, schakelkast
  pl: szafa elektryczna, rozdzielnica
  see: electrical installation

manhole:
  de: Gully, Kanaldeckel, Kanalschacht, Straßenablauf, Sinkkasten, Gullys, Gullis, Straßenabläufe
  en: manhole, storm drain
  es: imbornal, pozo de registro, sumidero
  fr: bouche d'égout, avaloir
  it: tombino, caditoie, chiusino, pozzetti
  nl: straatkolk, putdeksel, rioolput, kolken, inspectieput, rioolkolk
  pl: studzienka, wpust uliczny, studzienki kanalizacyjne, wpusty uliczne
  see: sewerage
