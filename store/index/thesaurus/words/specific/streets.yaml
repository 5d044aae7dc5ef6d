# Streets, public space and transport: narrow subjects of open data portals. See ../../compile.c.

house number:
  de: Hausnummer
  en: house number
  es: número de portal, número de policía, números de portal, portales números, numeración de calles
  fr: numéro de voirie
  it: numero civico, numeri civici, ?civici, numerazione civica
  nl: huisnummer
  pl: numer domu, numery domów
  see: address, address point

address point:
  de: Adresspunkt, Hauskoordinaten
  en: address point
  es: puntos de dirección
  fr: point adresse
  it: accessi esterni
  nl: adrespunt, adrespunten, adresposities
  pl: punkty adresowe
  see: house number

street directory:
  de: Straßenverzeichnis, Straßenliste
  en: street directory, street list
  es: callejero
  fr: liste des rues
  it: stradario, viario, toponimi stradali, aree di circolazione, elenco vie, elenco delle vie, elenco strade, odonimi
  nl: stratenlijst, straatnamen, stratenregister, straatnamenlijst, straatnaamregister
  pl: wykaz ulic, spis ulic, rejestr ulic
  see: street name, road network

pedestrian zone:
  de: Fußgängerzone, Fußgängerbereich
  en: pedestrian zone, pedestrian area
  es: zona peatonal, calle peatonal, área peatonal
  fr: zone piétonne, aire piétonne
  it: area pedonale, aree pedonali, zona pedonale, isole pedonali, zone pedonali, pedonalizzazioni
  nl: voetgangerszone, voetgangersgebied, voetgangersstraat, wandelzone, autovrij gebied
  pl: strefa piesza, deptak
  see: pedestrian, car-free, pedestrian traffic, restricted traffic zone

car-free:
  de: autofrei
  en: car-free
  es: sin coches
  fr: sans voiture
  it: senza auto
  nl: autovrij
  pl: bez samochodów
  see: pedestrian zone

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
  de: Blitzer, Radarfalle
  en: speed camera
  es: radar de velocidad, radares fijos, cinemómetro
  fr: radar automatique
  it: autovelox, velox, rilevatori di velocità, misuratori di velocità
  nl: flitspaal, flitspalen, flitser, snelheidscamera, flitslocatie
  pl: fotoradar
  see: speed limit, speed check, average speed check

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
  nl: trajectcontrole
  pl: odcinkowy pomiar prędkości
  see: speed camera

one-way street:
  de: Einbahnstraße
  en: one-way street
  es: sentido único
  fr: sens unique
  it: senso unico
  nl: eenrichtingsverkeer, eenrichtingsstraat
  pl: ulica jednokierunkowa
  see: direction of travel

road closure:
  de: Straßensperrung, ?Sperrung
  en: road closure
  es: corte de tráfico, cortes de calles, calles cortadas, carreteras cortadas
  fr: route barrée
  it: chiusura strade, strade chiuse, chiusure stradali, chiusura al traffico, interruzioni stradali
  nl: wegafsluiting, afgesloten straten, stremming
  pl: zamknięcie drogi, zamknięte ulice, zamknięcia dróg, zamknięcia ulic
  see: road works, detour, traffic information

detour:
  de: Umleitung
  en: detour, ?diversion
  es: ?desvío
  fr: déviation
  it: ?deviazione
  nl: omleiding
  pl: objazd
  see: road closure

restricted traffic zone:
  de: Zufahrtsbeschränkung, Zufahrtskontrolle
  en: restricted traffic zone
  es: zona de tráfico restringido, zonas de acceso restringido, áreas de prioridad residencial
  fr: zone à trafic limité
  it: ZTL, zona a traffico limitato, zone a traffico limitato
  nl: autoluw, toegangsbeperking, autoluwe zone
  pl: strefa ograniczonego ruchu
  see: low-emission zone, pedestrian zone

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
  de: Glascontainer, Altglascontainer
  en: bottle bank, glass container
  es: contenedor de vidrio
  fr: colonne à verre, conteneur à verre
  it: campana del vetro
  nl: glascontainer, glasbol, glasbak
  pl: pojemnik na szkło
  see: waste container, recycling, waste glass

waste glass:
  de: Altglas
  en: waste glass
  es: vidrio usado
  fr: verre usagé
  it: vetro usato
  nl: glasafval
  pl: odpady szklane
  see: bottle bank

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
  de: Werbetafel, Plakatwand, Werbetafeln, Plakattafeln
  en: billboard
  es: valla publicitaria, soportes publicitarios
  fr: panneau publicitaire
  it: impianti pubblicitari, postazioni pubblicitarie, affissioni, cartelloni pubblicitari, spazi pubblicitari
  nl: reclamebord, reclamepaneel
  pl: billboard, tablice reklamowe
  see: street furniture, notice board, advertising column, outdoor advertising

notice board:
  de: Anschlagtafel
  en: notice board
  fr: panneau d'affichage
  it: bacheca
  nl: aanplakbord, vrije plakplaats
  pl: tablica ogłoszeń
  see: billboard

advertising column:
  de: Litfaßsäule
  en: advertising column
  es: columna publicitaria
  fr: colonne Morris
  nl: aanplakzuil, reclamezuil, plakzuil
  pl: słup ogłoszeniowy
  see: billboard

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
  de: Straßenkunst
  en: street art
  es: arte urbano
  fr: art urbain
  it: arte urbana
  nl: straatkunst, kunst op straat
  pl: sztuka uliczna
  see: public art, mural

mural:
  de: Wandbild, Wandmalerei
  en: mural
  es: mural
  fr: peinture murale
  it: murales
  nl: muurschildering
  pl: mural
  see: street art, fresco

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
  it: contabici, conteggio biciclette, passaggi biciclette, conta bici, passaggi bici
  nl: fietstelpaal, fietstelpalen, fietstelling, fietsteller
  pl: licznik rowerów, liczniki rowerowe, liczniki rowerzystów, liczniki rowerów
  see: traffic count, bicycle, bicycle traffic

mooring:
  de: Liegeplatz, Liegeplätze
  en: mooring, berth
  es: amarre, atraque
  fr: amarrage
  it: ormeggio, posti barca, approdi
  nl: ligplaats, aanlegplaats, afmeerplaats, aanmeerplaats
  pl: miejsce cumowania, przystań
  see: marina, seaport, jetty

tram line:
  de: Straßenbahnlinie, Tramlinie
  en: tram line
  es: línea de tranvía, líneas de tranvía
  fr: ligne de tramway
  it: linea tranviaria
  nl: tramlijn
  pl: linia tramwajowa, linie tramwajowe, trasy tramwajów, trasy tramwajowe
  see: transit route, tram, tram network

tram network:
  de: Straßenbahnnetz
  en: tram network
  es: red de tranvía
  fr: réseau de tramway
  it: rete tranviaria
  nl: tramnet
  pl: sieć tramwajowa
  see: tram line

parking zone:
  de: Parkzone, Parkraumbewirtschaftung, Parkgebührenzone
  en: parking zone
  es: zona azul, estacionamiento regulado, zona ORA
  fr: stationnement payant
  it: strisce blu, sosta a pagamento, sosta tariffata, sosta regolamentata, zone di sosta, ambiti di sosta, parcheggi a pagamento
  nl: parkeerzone, parkeertariefzone, betaald parkeren, tariefzone parkeren, parkeerregime, parkeergebied
  pl: strefa płatnego parkowania, strefa parkowania, płatne parkingi
  see: parking permit, parking fee, parking, disc parking zone

disc parking zone:
  de: Parkscheibe, Parkscheibenzone
  en: disc parking zone
  fr: zone bleue
  it: zona disco, disco orario
  nl: blauwe zone
  see: parking zone, short-stay parking

residents' parking:
  de: Anwohnerparken, Bewohnerparken, Bewohnerparkzone, Anwohnerparkplatz
  en: residents' parking
  es: aparcamiento de residentes, zona de residentes, aparcamiento residentes
  fr: stationnement résidentiel
  it: sosta residenti, parcheggi residenti, strisce gialle
  nl: bewonersparkeren, bewonerszone, bewonerskaartzone, vergunningsgebied
  pl: parkowanie dla mieszkańców, parkowanie mieszkańców
  see: parking permit, resident parking permit

resident parking permit:
  de: Anwohnerparkausweis, Bewohnerparkausweis
  en: resident parking permit
  es: tarjetas de residente aparcamiento
  fr: carte de stationnement résident
  it: pass residenti, permessi residenti, contrassegni residenti
  nl: bewonerskaart, bewonersvergunning
  pl: abonament mieszkańca, karty parkingowe mieszkańców
  see: residents' parking

multi-storey car park:
  de: Parkhaus, Parkhäuser
  en: multi-storey car park, parking garage
  es: edificio de aparcamiento
  fr: parking couvert, parking en ouvrage
  it: autorimessa, parcheggio multipiano, parcheggi in struttura, autosilo
  nl: parkeergarage, parkeergebouw
  pl: parking wielopoziomowy
  see: parking, underground car park

underground car park:
  de: Tiefgarage
  en: underground car park
  es: aparcamiento subterráneo, parking subterráneo, parkings subterráneos, aparcamientos subterráneos
  fr: parking souterrain
  it: parcheggi interrati, parcheggi sotterranei
  nl: ondergrondse parking
  pl: parking podziemny
  see: multi-storey car park

coach parking:
  de: Busparkplatz, Reisebusparkplatz
  en: coach parking
  es: aparcamiento de autocares
  fr: parking autocars
  it: parcheggio bus turistici, sosta bus turistici, stalli bus, parcheggi pullman
  nl: autocar parking, touringcarparking, autocarparking, touringcar parkeerplaats
  pl: parking dla autokarów
  see: parking

motorhome site:
  de: Wohnmobilstellplatz, Wohnmobilstellplätze
  en: motorhome site
  es: área de autocaravanas, aparcamiento autocaravanas
  fr: aire de camping-car
  it: aree camper, sosta camper
  nl: camperplaats, kampeerautoterrein
  pl: miejsca dla kamperów
  see: camping, campervan

campervan:
  de: Wohnmobil
  en: campervan, motorhome
  es: autocaravana
  fr: camping-car
  it: camper
  nl: kampeerauto, camper, mobilhome
  pl: kamper, kampery
  see: motorhome site

carpooling:
  de: Fahrgemeinschaft
  en: carpooling
  es: viaje compartido
  fr: covoiturage
  it: carpooling, car pooling
  nl: carpool
  pl: wspólne przejazdy, carpooling
  see: car sharing, carpool car park

carpool car park:
  de: Mitfahrparkplatz, Pendlerparkplatz
  en: carpool car park
  fr: aire de covoiturage
  nl: carpoolparking, carpoolplaats
  see: carpooling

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
  es: grúa municipal, coches retirados grúa, coches retirados, vehículos retirados, retirada de vehículos
  fr: fourrière
  it: rimozione veicoli, veicoli rimossi, rimozioni forzate, rimozione forzata
  nl: takelen, weggesleepte voertuigen, wegslepen, takeling, getakelde voertuigen
  pl: odholowanie, holowanie
  see: abandoned vehicle, vehicle pound

vehicle pound:
  de: Verwahrplatz
  en: vehicle pound
  es: depósito de vehículos
  it: depositeria
  pl: parking depozytowy
  see: vehicle towing

30 km/h zone:
  de: Tempo 30, Tempo-30-Zone
  en: 30 km/h zone
  es: zona 30
  fr: zone 30
  it: zona 30, zone 30
  nl: zone 30, 30 km-zone, 30 km zones, zone30
  pl: strefa tempo 30, strefa 30
  see: speed limit

home zone:
  de: Spielstraße, verkehrsberuhigter Bereich
  en: home zone, living street
  es: calle residencial, calles de plataforma única, plataforma única
  fr: zone de rencontre
  it: zona residenziale
  nl: woonerf, woonerven
  pl: strefa zamieszkania
  see: speed limit, play street

play street:
  de: temporäre Spielstraße
  en: play street
  es: calle de juego
  fr: rue aux enfants
  nl: speelstraat
  pl: ulice do zabawy
  see: home zone

speed bump:
  de: Bremsschwelle, Bodenschwelle
  en: speed bump, speed hump
  es: badén, reductor de velocidad, resalto, badenes, resaltos
  fr: ralentisseur
  it: dossi, ?dosso, dossi artificiali, rallentatori
  nl: verkeersdrempel, ?drempel, verkeerskussen
  pl: próg zwalniający, progi zwalniające
  see: road safety, traffic calming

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
  es: bolardo
  fr: potelet, bollard
  it: dissuasori, paletti, dissuasori di sosta
  nl: paaltjes, antiparkeerpaal, afsluitpaal
  pl: słupek, słupki, pachołek
  see: street furniture, mooring bollard

mooring bollard:
  de: Festmacherpoller
  en: mooring bollard
  es: noray
  fr: bitte d'amarrage
  it: bitta
  nl: bolder
  pl: poler
  see: bollard

pothole:
  de: Schlagloch, Schlaglöcher
  en: pothole
  es: bache, baches
  fr: nid-de-poule
  it: buche stradali, buche
  nl: putten in de weg, gaten in de weg
  pl: dziury w jezdni, ubytki nawierzchni
  see: road condition, sinkhole

winter road service:
  de: Winterdienst, Streudienst, Schneeräumung
  en: winter road service, gritting
  es: vialidad invernal
  fr: déneigement, salage
  it: piano neve, sgombero neve, spargimento sale
  nl: gladheidsbestrijding, winterdienst, strooien
  pl: odśnieżanie, zimowe utrzymanie dróg, odśnieżanie ulic, odśnieżanie dróg
  see: road maintenance, snow plough, gritting route

gritting route:
  de: Streuroute, Streuplan, Räumplan
  en: gritting route
  fr: circuit de salage
  nl: strooiroute, strooiplan
  pl: trasy odśnieżania
  see: winter road service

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
  see: bicycle pump

bicycle workshop:
  de: Fahrradwerkstatt
  en: bicycle workshop, bicycle repair
  es: taller de bicicletas
  fr: atelier vélo
  it: ciclofficina
  nl: fietsherstel
  pl: serwis rowerowy
  see: bicycle pump

footpath:
  de: Fußweg
  en: footpath
  es: camino peatonal
  fr: chemin piéton
  it: percorso pedonale
  nl: voetweg, voetwegen
  pl: ciąg pieszy, ?ścieżka, ścieżka piesza
  see: pedestrian, hiking, farm track, drove road

farm track:
  de: Feldweg, Wirtschaftsweg
  en: farm track, rural track
  es: camino rural
  fr: chemin rural
  it: strada vicinale, strade rurali, strade poderali
  nl: landweg, buurtweg, buurtwegen
  pl: droga polna
  see: footpath

road network:
  de: Straßennetz, Wegenetz
  en: road network
  es: red viaria, red de carreteras
  fr: réseau routier
  it: rete stradale, grafo stradale, ?viabilità, grafo viario
  nl: wegennet, wegenregister, NWB
  pl: sieć drogowa, sieć dróg, sieć ulic
  see: road, street directory, road section, road centreline

road centreline:
  de: Straßenachse
  en: road centreline
  es: ejes viarios
  fr: filaire de voirie, filaire de voies
  it: assi stradali
  nl: straatas, wegassen
  pl: oś drogi
  see: road network

regional road:
  de: Landesstraße, Landstraße
  en: regional road
  es: carretera autonómica
  fr: route régionale
  it: strada regionale
  nl: gewestweg, provinciale weg, gewestwegen, provinciale wegen
  pl: droga wojewódzka
  see: road, county road

county road:
  de: Kreisstraße
  en: county road
  es: carretera provincial
  fr: route départementale
  it: strada provinciale, strade provinciali, viabilità provinciale
  pl: droga powiatowa
  see: regional road

ring road:
  de: Ringstraße
  en: ring road
  es: circunvalación
  fr: rocade, périphérique
  it: tangenziale, circonvallazione
  nl: ringweg, rondweg
  pl: obwodnica
  see: motorway, bypass road

bypass road:
  de: Umgehungsstraße, Ortsumgehung
  en: bypass road
  es: variante de población
  fr: contournement routier
  it: variante stradale
  nl: omleidingsweg
  see: ring road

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
  de: Infotafel, Informationstafel, Infotafeln, Informationstafeln
  en: information board, information display
  es: panel informativo
  fr: panneau d'information
  it: pannello informativo
  nl: infobord
  pl: tablica informacyjna
  see: billboard, variable message sign, display case

display case:
  de: Schaukasten, Schaukästen
  en: display case
  es: vitrina
  fr: vitrine d'affichage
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
  nl: inname openbaar domein, innames openbare weg, inname van het openbaar domein
  pl: zajęcie pasa drogowego
  see: event permit, public space, permit

vehicle stock:
  de: Fahrzeugbestand, Kfz-Bestand, Pkw-Bestand, Kraftfahrzeugbestand, Autobestand
  en: vehicle stock
  es: parque de vehículos, parque móvil, parque automovilístico, censo de vehículos, padrón de vehículos
  fr: parc automobile
  it: parco circolante, parco veicolare, parco veicoli, veicoli circolanti, autovetture circolanti, parco auto, parco autovetture
  nl: voertuigenpark, wagenpark, motorvoertuigenpark
  pl: liczba pojazdów, zarejestrowane pojazdy, liczba aut, liczba samochodów
  see: vehicle registration, vehicle, car ownership

quay:
  de: ?Kai, Kaimauer
  en: quay
  es: muelle
  fr: quai portuaire
  it: banchina
  nl: kaai, kade
  pl: nabrzeże
  see: port call, seaport, harbour basin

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
  see: street furniture, construction fence

construction fence:
  de: Bauzaun, Bauzäune
  en: construction fence
  es: valla de obra
  fr: clôture de chantier
  it: recinzione di cantiere
  nl: bouwhek
  see: fence

lamp post:
  de: Laternenmast, Lichtmast, Straßenlaterne
  en: lamp post, streetlight
  es: farola, punto de luz
  fr: lampadaire, candélabre
  it: lampione, pali luce, punti luce, pali illuminazione, centri luminosi
  nl: lantaarnpaal, lichtmast, lantaarnpalen, verlichtingspaal, straatlantaarn
  pl: latarnia uliczna, latarnie, słup oświetleniowy
  see: street lighting, light fixture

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
  de: Kanalschacht
  en: manhole
  es: pozo de registro
  fr: regard d'égout
  it: tombino, pozzetti
  nl: rioolput, inspectieput
  pl: studzienka, studzienki kanalizacyjne
  see: sewerage, storm drain, manhole cover

manhole cover:
  de: Kanaldeckel
  en: manhole cover
  es: tapa de alcantarilla
  fr: plaque d'égout
  it: chiusino
  nl: putdeksel
  pl: właz kanałowy
  see: manhole

storm drain:
  de: Gully, Straßenablauf, Sinkkasten, Gullys, Gullis, Straßenabläufe
  en: storm drain, gully
  es: imbornal, sumidero
  fr: bouche d'égout, avaloir
  it: caditoie
  nl: straatkolk, kolken, rioolkolk
  pl: wpust uliczny, wpusty uliczne
  see: manhole
