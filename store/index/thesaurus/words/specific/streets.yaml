# Streets, public space and transport: narrow subjects of open data portals. See ../../compile.c.

house number:
  de: Hausnummer
  en: house number
  es: número de portal, número de policía
  fr: numéro de voirie
  it: numero civico, numeri civici, ?civici
  nl: huisnummer
  pl: numer domu, numery domów, punkty adresowe
  see: address

street directory:
  de: Straßenverzeichnis, Straßenliste
  en: street directory, street list
  es: callejero
  fr: filaire de voies, liste des rues
  it: stradario, viario, toponimi stradali, aree di circolazione
  nl: stratenlijst, straatnamen, stratenregister
  pl: wykaz ulic, spis ulic
  see: street name, road

pedestrian zone:
  de: Fußgängerzone, Fußgängerbereich, autofrei
  en: pedestrian zone, pedestrian area, car-free
  es: zona peatonal, calle peatonal, área peatonal
  fr: zone piétonne, aire piétonne
  it: area pedonale, aree pedonali, zona pedonale, circolazione pedonale
  nl: voetgangerszone, voetgangersgebied, voetgangersstraat, autovrij
  pl: strefa piesza, deptak
  see: pedestrian

pavement:
  de: Gehweg, Bürgersteig, Gehsteig, Trottoir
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
  it: attraversamento pedonale, strisce pedonali
  nl: zebrapad, oversteekplaats, voetgangersoversteek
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
  see: road

speed camera:
  de: Blitzer, Radarfalle, Geschwindigkeitsmessung
  en: speed camera
  es: radar de velocidad, radares fijos, cinemómetro
  fr: radar automatique
  it: autovelox
  nl: flitspaal, trajectcontrole, flitspalen, flitser, snelheidscamera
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
  see: road

road closure:
  de: Straßensperrung, Umleitung, ?Sperrung
  en: road closure, detour
  es: corte de tráfico, cortes de calles, ?desvío
  fr: déviation, route barrée
  it: chiusura strade, ?deviazione
  nl: omleiding, wegafsluiting
  pl: objazd, zamknięcie drogi
  see: road works

restricted traffic zone:
  de: Zufahrtsbeschränkung
  en: restricted traffic zone
  es: zona de tráfico restringido
  fr: zone à trafic limité
  it: ZTL, zona a traffico limitato
  nl: autoluw, toegangsbeperking
  pl: strefa ograniczonego ruchu
  see: low-emission zone

bench:
  de: Sitzbank, Sitzbänke, Parkbank, Parkbänke, ?Bänke, Ruhebank
  en: bench, benches
  es: bancos públicos, ?bancos
  fr: banc public, bancs
  it: panchina, panchine
  nl: zitbank, zitmeubilair, bankjes, ?banken
  pl: ławka, ławki, ławek
  see: street furniture

litter bin:
  de: Papierkorb, Papierkörbe, Mülleimer, Abfalleimer, Abfallbehälter
  en: litter bin, trash can
  es: papelera
  fr: corbeille de rue, corbeille
  it: cestino, cestini, cestini portarifiuti
  nl: papiermand, vuilnisbak, afvalbak, prullenbak, straatvuilbak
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
  de: Werbetafel, Plakatwand, Litfaßsäule
  en: billboard, notice board
  es: valla publicitaria
  fr: panneau d'affichage, panneau publicitaire
  it: impianti pubblicitari, postazioni pubblicitarie, affissioni
  nl: aanplakbord, reclamebord, aanplakzuil
  pl: tablica ogłoszeń, billboard, słup ogłoszeniowy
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
  es: aparcamiento para discapacitados, plazas movilidad reducida, aparcamiento minusválidos, plazas PMR
  fr: stationnement handicapé, stationnement PMR
  it: parcheggio disabili, sosta disabili, stalli disabili
  nl: gehandicaptenparkeerplaats, mindervalideplaats, parkeerplaats voor personen met een handicap, invalidenparkeerplaats
  pl: parking dla niepełnosprawnych, miejsca dla niepełnosprawnych
  see: parking, accessibility

parking meter:
  de: Parkscheinautomat, Parkuhr, Parkautomat
  en: parking meter
  es: parquímetro
  fr: horodateur, parcmètre
  it: parcometro, parchimetro
  nl: parkeerautomaat, parkeerautomaten, parkeermeter
  pl: parkomat, parkometr
  see: parking fee

parking ban:
  de: Parkverbot, Halteverbot
  en: parking ban
  es: prohibido aparcar
  fr: stationnement interdit
  it: divieto di sosta
  nl: parkeerverbod
  pl: zakaz parkowania
  see: parking

loading zone:
  de: Ladezone, Lieferzone
  en: loading zone, loading bay
  es: carga y descarga, zona de carga y descarga
  fr: aire de livraison
  it: carico e scarico, stalli carico scarico
  nl: losplaats, laadzone, laad- en losplaats
  pl: miejsca dostaw, strefa dostaw, miejsce dostaw
  see: parking, delivery

taxi rank:
  de: Taxistand, Taxistände
  en: taxi rank, taxi stand
  es: parada de taxi
  fr: station de taxi
  it: posteggio taxi
  nl: taxistandplaats, standplaatsen taxi
  pl: postój taksówek, postoje taksówek
  see: taxi

bus shelter:
  de: Wartehäuschen, Fahrgastunterstand
  en: bus shelter
  es: marquesina
  fr: abribus
  it: pensilina
  nl: wachthuisje, schuilhuisje
  pl: wiata przystankowa
  see: bus stop

bicycle counter:
  de: Fahrradzählstelle, Radzählstelle, Fahrradzähler, Radverkehrszählung
  en: bicycle counter, bike counter, cycle count
  es: aforo de bicicletas, contador de bicicletas
  fr: compteur vélo, comptage vélo
  it: contabici, conteggio biciclette
  nl: fietstelpaal, fietstelpalen, fietstelling
  pl: licznik rowerów, liczniki rowerowe
  see: traffic count, bicycle

mooring:
  de: Liegeplatz, Liegeplätze, Anlegestelle
  en: mooring, berth
  es: amarre, atraque
  fr: amarrage
  it: ormeggio
  nl: ligplaats, meerpaal, steiger
  pl: miejsce cumowania, przystań
  see: marina, seaport

tram line:
  de: Straßenbahnlinie, Tramlinie, Straßenbahnnetz
  en: tram line, tram network
  es: línea de tranvía, líneas de tranvía, red de tranvía
  fr: ligne de tramway
  it: linea tranviaria, rete tranviaria
  nl: tramlijn, tramnet
  pl: linia tramwajowa, linie tramwajowe
  see: transit route, tram

parking zone:
  de: Parkzone, Parkraumbewirtschaftung, Parkgebührenzone
  en: parking zone
  es: zona azul, estacionamiento regulado, zona ORA
  fr: stationnement payant, zone bleue
  it: strisce blu, sosta a pagamento
  nl: parkeerzone, parkeertariefzone, betaald parkeren, blauwe zone
  pl: strefa płatnego parkowania, strefa parkowania
  see: parking permit, parking fee, parking

residents' parking:
  de: Anwohnerparken, Bewohnerparken, Bewohnerparkzone, Anwohnerparkplatz
  en: residents' parking
  es: aparcamiento de residentes, zona de residentes
  fr: stationnement résidentiel
  it: sosta residenti
  nl: bewonersparkeren, bewonerskaart, bewonerszone, bewonerskaartzone
  pl: abonament mieszkańca, parkowanie dla mieszkańców
  see: parking permit

multi-storey car park:
  de: Parkhaus, Parkhäuser, Tiefgarage
  en: multi-storey car park, parking garage, underground car park
  es: aparcamiento subterráneo, parking subterráneo
  fr: parking souterrain, parking couvert, parking en ouvrage
  it: autorimessa, parcheggio multipiano, parcheggi in struttura
  nl: parkeergarage, parkeergebouw, rotatieparking
  pl: parking podziemny, parking wielopoziomowy
  see: parking

coach parking:
  de: Busparkplatz, Reisebusparkplatz
  en: coach parking
  es: aparcamiento de autocares
  fr: parking autocars
  it: parcheggio bus turistici
  nl: autocar parking, touringcarparking
  pl: parking dla autokarów
  see: parking

motorhome site:
  de: Wohnmobilstellplatz, Wohnmobil, Wohnmobilstellplätze
  en: motorhome site, motorhome, campervan
  es: autocaravana, área de autocaravanas
  fr: camping-car
  it: aree camper, camper
  nl: camperplaats, kampeerauto, camper, mobilhome
  pl: kamper, kampery
  see: camping

carpooling:
  de: Fahrgemeinschaft, Mitfahrparkplatz, Pendlerparkplatz
  en: carpooling
  es: viaje compartido
  fr: covoiturage
  it: carpooling
  nl: carpool, carpoolparking
  pl: wspólne przejazdy, carpooling
  see: car sharing

parking guidance:
  de: Parkleitroute
  en: parking guidance
  es: guiado de aparcamiento
  fr: jalonnement des parkings
  it: indirizzamento ai parcheggi
  nl: parkeergeleiding, parkeergeleidingsroute, parkeerroute
  pl: naprowadzanie na parkingi
  see: parking occupancy

vehicle towing:
  de: Abschleppen, abgeschleppte Fahrzeuge
  en: vehicle towing
  es: grúa municipal
  fr: fourrière
  it: rimozione veicoli
  nl: takelen, weggesleepte voertuigen, wegslepen
  pl: odholowanie, holowanie
  see: abandoned vehicle

30 km/h zone:
  de: Tempo 30, Tempo-30-Zone
  en: 30 km/h zone
  es: zona 30
  fr: zone 30
  it: zona 30, zone 30
  nl: zone 30
  pl: strefa tempo 30, strefa 30
  see: speed limit

home zone:
  de: Spielstraße, verkehrsberuhigter Bereich, Verkehrsberuhigung
  en: home zone, living street
  es: calle residencial, calmado de tráfico
  fr: zone de rencontre
  it: zona residenziale
  nl: woonerf, woonerven, speelstraat
  pl: strefa zamieszkania, uspokojenie ruchu
  see: speed limit

speed bump:
  de: Bremsschwelle, Bodenschwelle
  en: speed bump, speed hump
  es: badén, reductor de velocidad, resalto
  fr: ralentisseur
  it: dossi, ?dosso, dossi artificiali, rallentatori
  nl: verkeersdrempel, ?drempel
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
  it: dissuasori, bitta
  nl: bolder, paaltjes
  pl: słupek, słupki, pachołek
  see: street furniture

pothole:
  de: Schlagloch, Schlaglöcher
  en: pothole
  es: bache
  fr: nid-de-poule
  it: buche stradali
  nl: putten in de weg
  pl: dziury w jezdni, ubytki nawierzchni
  see: road condition

winter road service:
  de: Winterdienst, Streudienst, Schneeräumung
  en: winter road service, gritting
  es: vialidad invernal, quitanieves
  fr: déneigement, salage
  it: piano neve, sgombero neve
  nl: strooiroute, gladheidsbestrijding
  pl: odśnieżanie, zimowe utrzymanie dróg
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
  it: ciclofficina
  nl: fietspomp, fietsherstel
  pl: stacja naprawy rowerów
  see: bicycle

footpath:
  de: Fußweg, Feldweg
  en: footpath
  es: camino peatonal, camino rural, vía pecuaria
  fr: chemin rural, chemin piéton
  it: percorso pedonale, strada vicinale
  nl: voetweg, trage weg, trageweg, buurtweg
  pl: ciąg pieszy, ?ścieżka, ścieżka piesza, droga polna
  see: pedestrian, hiking

road network:
  de: Straßennetz, Wegenetz, Straßenachse, Straßenabschnitt
  en: road network
  es: red viaria, red de carreteras, ejes viarios, tramos de calle
  fr: réseau routier, filaire de voirie
  it: rete stradale, grafo stradale, archi stradali, ?viabilità
  nl: wegennet, wegenregister, wegsegment, straatas, wegvak
  pl: sieć drogowa, sieć dróg, sieć ulic
  see: road

regional road:
  de: Landesstraße, Kreisstraße, Landstraße
  en: regional road
  es: carretera autonómica, carretera provincial
  fr: route départementale
  it: strada provinciale, strade provinciali, strada regionale
  nl: gewestweg, provinciale weg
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
  see: motorway, road

kilometre post:
  de: Kilometerstein, Kilometrierung
  en: kilometre post
  es: punto kilométrico, hito kilométrico
  fr: borne kilométrique
  it: progressive ettometriche, cippi chilometrici
  nl: kilometerpaal, hectometerpaal
  pl: pikietaż, słupek kilometrowy
  see: road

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
  de: Infotafel, Informationstafel, Anzeigetafel
  en: information board, information display
  es: panel informativo
  fr: panneau d'information
  it: pannello informativo, pannelli a messaggio variabile
  nl: infobord, digitale borden
  pl: tablica informacyjna
  see: billboard

direction of travel:
  de: Fahrtrichtung
  en: direction of travel
  es: sentido de circulación
  fr: sens de circulation
  it: senso di marcia
  pl: kierunek jazdy, kierunek ruchu
  see: one-way street

footfall:
  de: Passantenfrequenz, Passantenzählung, Fußgängerzählung, Passanten
  en: footfall, pedestrian count
  es: aforo peatonal, afluencia de peatones, conteo de peatones
  fr: comptage piétons
  it: flussi pedonali
  nl: druktemeting, passantentelling, ?passanten
  pl: natężenie ruchu pieszego, liczba pieszych
  see: pedestrian, visitor numbers

occupation of public space:
  de: Sondernutzung
  en: occupation of public space
  es: ocupación de la vía pública
  fr: occupation du domaine public
  it: occupazione suolo pubblico
  nl: inname openbaar domein
  pl: zajęcie pasa drogowego
  see: event permit, public space, permit

vehicle stock:
  de: Fahrzeugbestand, Kfz-Bestand, Pkw-Bestand, Kraftfahrzeugbestand
  en: vehicle stock
  es: parque de vehículos, parque móvil, parque automovilístico
  fr: parc automobile
  it: parco circolante, parco veicolare, parco veicoli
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
  es: embarcadero, pantalán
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
  de: Zaun, Zäune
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
  it: lampione, pali luce, punti luce
  nl: lantaarnpaal, lichtmast, lantaarnpalen, verlichtingspaal
  pl: latarnia uliczna, latarnie, słup oświetleniowy
  see: street lighting

electrical cabinet:
  de: Schaltschrank, Verteilerkasten, Stromkasten
  en: electrical cabinet
  es: cuadro eléctrico, cuadro de mando eléctrico
  fr: armoire électrique
  it: quadro elettrico, quadri elettrici
  nl: elektriciteitskast, schakelkast
  pl: szafa elektryczna, rozdzielnica
  see: electrical installation

manhole:
  de: Gully, Kanaldeckel, Kanalschacht, Straßenablauf, Sinkkasten
  en: manhole, storm drain
  es: imbornal, pozo de registro, sumidero
  fr: bouche d'égout, avaloir
  it: tombino, caditoie, chiusino
  nl: straatkolk, putdeksel, rioolput, kolken
  pl: studzienka, wpust uliczny
  see: sewerage
