# Roads, parking, cycling, transit, ports, street furniture, energy and telecoms: everyday words. See ../../../compile.c.

avenue:
  de: Allee, Boulevard
  el: λεωφόρος
  en: avenue, boulevard
  es: avenida, bulevar
  fr: avenue, boulevard
  it: viale
  nl: laan, lanen, dreef
  pl: aleja, bulwar
  pt: avenida
  see: road, road network, carriageway
  broader: road

alley:
  de: Gasse
  en: alley, alleyway
  es: callejón
  fr: ruelle, venelle
  it: vicolo
  nl: steeg, stegen
  pl: zaułek
  see: road
  broader: road

path:
  de: Pfad, ?Weg
  en: path, pathway
  es: senda, ?camino
  fr: chemin
  it: ?sentiero, vialetto
  nl: ?pad, paden
  pl: alejka
  see: footpath
  broader: footpath

municipal road:
  de: Gemeindestraße
  en: municipal road, local road
  es: carretera municipal, vía urbana
  fr: voie communale, voirie communale
  it: strada comunale
  nl: gemeenteweg
  pl: droga gminna
  see: road
  broader: road

national road:
  de: Bundesstraße, Nationalstraße, Fernstraße
  en: national road, trunk road
  es: carretera nacional, carreteras del Estado
  fr: route nationale
  it: strada statale
  nl: rijksweg
  pl: droga krajowa
  sv: riksväg
  see: road
  broader: road

main road:
  de: Hauptstraße, Hauptverkehrsstraße
  en: main road, major road, arterial road
  es: vía principal, carretera principal
  fr: route principale, grands axes routiers
  hu: főút, főutak, országút
  it: strada principale
  nl: hoofdweg, invalsweg, hoofdwegennet
  pl: droga główna, główne ulice
  sv: landsväg
  see: road
  broader: road

side street:
  de: Nebenstraße, Seitenstraße
  en: side street, minor road
  es: calle secundaria, carretera secundaria
  fr: route secondaire
  it: strada secondaria
  nl: zijstraat, secundaire weg
  pl: boczna ulica
  see: road
  broader: road

service road:
  de: Anliegerstraße, Erschließungsstraße
  en: service road, access road
  es: vía de servicio
  fr: voie de desserte, contre-allée
  it: controviale, strada di servizio
  nl: ventweg, toegangsweg
  pl: droga dojazdowa, droga serwisowa
  see: road
  broader: road

unpaved road:
  de: unbefestigte Straße, Schotterweg
  en: unpaved road, dirt road, gravel road
  es: camino de tierra
  fr: chemin de terre
  it: strada sterrata, strada bianca
  nl: onverharde weg, zandweg
  pl: droga gruntowa, droga nieutwardzona
  see: road
  broader: road

public road:
  de: öffentliche Straße
  en: public road, public highway
  es: vía pública
  fr: voie publique
  it: strada pubblica, pubblica via
  nl: openbare weg
  pl: droga publiczna
  see: road, public space
  broader: road

road class:
  de: Straßenklasse, Straßenkategorie, Straßentyp
  en: road class, road category, road hierarchy, road type
  es: tipo de vía, jerarquía viaria
  fr: classement des voies, hiérarchisation du réseau
  it: classificazione delle strade
  nl: wegcategorie, wegencategorisering, wegtype
  pl: kategoria drogi, klasa drogi
  see: road network

road authority:
  de: Straßenbaulastträger, Straßenbauverwaltung
  en: road authority, highway authority
  es: titularidad de la vía
  fr: gestionnaire de voirie
  it: ente proprietario della strada
  nl: wegbeheerder
  pl: zarządca drogi, zarząd dróg
  see: road maintenance

road length:
  de: Straßenlänge
  en: road length, length of roads
  es: longitud de carreteras
  fr: linéaire de voirie, longueur de voirie
  it: estesa stradale, lunghezza delle strade
  nl: weglengte
  pl: długość dróg
  see: road network

road width:
  de: Straßenbreite, Fahrbahnbreite
  en: road width, street width
  es: ancho de calle, anchura de vía, ancho de calzada
  fr: largeur de chaussée
  it: larghezza stradale
  nl: wegbreedte
  pl: szerokość jezdni
  see: carriageway

road surface:
  da: vejbelægning
  de: Straßenbelag, Fahrbahnbelag, Straßenoberfläche
  el: οδόστρωμα
  en: road surface, paving, surfacing
  es: pavimento, pavimentación
  fi: päällyste
  fr: revêtement de chaussée, revêtement de voirie
  hu: útburkolat
  it: pavimentazione, manto stradale
  lt: kelio danga
  lv: ceļa segums
  nl: wegverharding, bestrating, wegdek
  pl: nawierzchnia
  pt: pavimento rodoviário, piso da estrada
  sv: vägbeläggning
  see: road condition, pothole, carriageway, asphalt

asphalt:
  de: Asphalt
  en: asphalt, tarmac
  es: asfalto
  fr: asphalte, enrobé
  it: asfalto
  nl: asfalt
  pl: asfalt
  pt: asfalto
  ro: asfalt
  see: road surface, road condition, pothole, carriageway
  broader: road surface

resurfacing:
  de: Straßensanierung, Deckenerneuerung, Asphaltierung
  en: resurfacing, road resurfacing, repaving
  es: asfaltado, repavimentación
  fr: réfection de chaussée
  it: asfaltatura, ripavimentazione
  nl: asfaltering, herbestrating
  pl: wymiana nawierzchni, asfaltowanie
  see: road works
  broader: road works

road building:
  de: Straßenbau, Straßenausbau, Straßenbauprojekte
  en: road building, road construction
  es: construcción de carreteras
  fr: construction routière
  it: costruzione di strade
  nl: wegenbouw, wegaanleg
  pl: budowa dróg, budowa drogi, inwestycje drogowe
  see: road works
  broader: road works

street excavation:
  de: Aufgrabung, Straßenaufbruch
  en: street excavation, street works, trench works
  es: zanjas, calicatas
  fr: tranchée
  it: manomissione suolo, scavi stradali
  nl: graafwerkzaamheden, graafwerken, opbreking
  pl: wykopy
  see: road works
  broader: road works

traffic lane:
  da: vejbane
  de: Fahrspur, Fahrstreifen
  el: λωρίδα κυκλοφορίας
  en: traffic lane, lane
  es: carril
  et: sõidurada
  fi: ajokaista
  fr: voie de circulation
  hr: prometna traka
  hu: forgalmi sáv
  it: corsia
  lt: eismo juosta
  lv: satiksmes josla
  nl: rijstrook, rijstroken, rijvak
  pl: pas ruchu, pasy ruchu
  sl: vozni pas
  sv: körfält
  see: carriageway, bus lane

viaduct:
  da: viadukt
  de: Viadukt, Talbrücke
  en: viaduct
  es: viaducto
  et: viadukt, viadukti
  fr: viaduc
  hr: vijadukt
  hu: viadukt, viaduktok
  it: viadotto
  lt: viadukas
  lv: viadukts
  nl: viaduct
  pl: wiadukt
  pt: viaduto
  ro: viaduct
  sl: viadukt
  sv: viadukt
  see: bridge, overpass, footbridge, bridge opening
  broader: bridge

overpass:
  de: Überführung
  en: overpass, flyover
  es: paso elevado
  fi: ylikulkusilta, ylikulkusillan
  fr: passage supérieur
  hu: felüljáró
  it: cavalcavia, sovrappasso
  nl: ongelijkvloerse kruising
  pl: estakada
  see: viaduct, bridge, footbridge, bridge opening
  broader: bridge

railway bridge:
  de: Eisenbahnbrücke
  en: railway bridge, rail bridge
  es: puente ferroviario
  fr: pont ferroviaire, pont-rail
  it: ponte ferroviario
  nl: spoorbrug
  pl: most kolejowy
  see: bridge
  broader: bridge

bridge opening:
  da: broåbning
  de: Brückenöffnung
  en: bridge opening
  es: apertura de puente
  fr: levée de pont
  it: apertura del ponte
  nl: brugopening
  pl: otwarcie mostu
  sv: broöppning
  see: drawbridge, bridge, footbridge, viaduct, overpass
  see nl: brugbediening

engineering structure:
  de: Ingenieurbauwerk
  en: engineering structure, civil engineering structure
  es: obras de fábrica
  fr: ouvrage d'art
  it: opere d'arte stradali
  nl: civiele kunstwerken
  pl: obiekty inżynierskie
  see: bridge, tunnel, bridge condition
  see pl: obiekty mostowe

infrastructure:
  de: Infrastruktur
  en: infrastructure
  es: infraestructura
  fr: infrastructure
  it: infrastruttura
  nl: infrastructuur
  pl: infrastruktura

motorway junction:
  de: Autobahnkreuz, Autobahndreieck
  en: motorway junction, motorway interchange
  es: enlace de autopista, nudo viario
  fr: échangeur
  it: nodo autostradale
  nl: verkeersknooppunt, verkeerswisselaar
  pl: węzeł autostradowy, węzeł drogowy
  see: slip road
  broader: intersection

toll booth:
  de: Mautstelle, Mautstation
  en: toll booth, toll plaza
  es: estación de peaje
  fr: gare de péage
  hr: naplatna kućica
  it: casello
  nl: tolpoort, tolplein
  pl: punkt poboru opłat
  sl: cestninska postaja
  see: toll

congestion charge:
  de: Citymaut
  en: congestion charge
  es: peaje urbano
  fi: ruuhkamaksu
  fr: péage urbain
  it: pedaggio urbano
  nl: stadstol, congestieheffing
  pl: opłata za wjazd
  sv: trängselskatt
  see: toll, low-emission zone
  broader: toll
  see it: Area C

driving ban:
  de: Fahrverbot, Durchfahrtsverbot
  en: driving ban, traffic ban, traffic restriction
  es: restricciones de tráfico, prohibición de circular
  fr: interdiction de circuler, restriction de circulation
  it: divieto di transito, divieto di circolazione, limitazioni al traffico
  nl: rijverbod, inrijverbod, geslotenverklaring
  pl: zakaz wjazdu, zakaz ruchu
  see: restricted traffic zone, lorry ban

lorry ban:
  de: Lkw-Verbot, Lkw-Fahrverbot
  en: lorry ban
  es: restricciones a camiones, restricción de camiones
  fr: interdiction poids lourds
  it: divieto mezzi pesanti
  nl: vrachtwagenverbod
  pl: zakaz ruchu ciężarówek
  see: driving ban, weight restriction, height restriction, lorry route
  broader: driving ban

traffic order:
  de: Verkehrsanordnung, verkehrsrechtliche Anordnung
  en: traffic order, traffic regulation order
  es: ordenación del tráfico
  fr: arrêté de circulation
  it: ordinanze di viabilità
  nl: verkeersbesluit
  pl: organizacja ruchu

right of way:
  de: Vorfahrt
  en: right of way, give way
  es: ceda el paso
  fr: cédez-le-passage
  it: dare precedenza
  nl: ?voorrang, voorrangsweg
  pl: pierwszeństwo przejazdu
  sv: väjningsplikt

overtaking:
  de: Überholen
  en: overtaking
  es: adelantamiento
  fr: dépassement de véhicule
  it: sorpasso
  nl: ?inhalen
  pl: wyprzedzanie
  see: overtaking ban

overtaking ban:
  de: Überholverbot
  en: overtaking ban
  es: prohibido adelantar
  fr: interdiction de dépasser
  it: divieto di sorpasso
  nl: inhaalverbod
  pl: zakaz wyprzedzania
  see: overtaking

turn restriction:
  de: Abbiegeverbot
  en: turn restriction, banned turn
  es: giro prohibido
  fr: interdiction de tourner
  it: divieto di svolta
  nl: afslagverbod
  pl: zakaz skrętu
  broader: traffic order

road bend:
  de: ?Kurve
  en: road bend
  es: ?curva
  fr: virage
  it: curva stradale
  nl: bocht
  pl: zakręt
  see: hairpin bend

hairpin bend:
  de: Haarnadelkurve
  en: hairpin bend
  es: curva de herradura
  fr: virage en épingle
  it: tornante
  nl: haarspeldbocht
  pl: serpentyna
  see: road bend
  broader: road bend

through traffic:
  de: Durchgangsverkehr, Transitverkehr
  en: through traffic, transit traffic
  es: tráfico de paso
  fr: trafic de transit
  it: traffico di attraversamento
  nl: doorgaand verkeer
  pl: ruch tranzytowy
  see: traffic
  see nl: sluipverkeer
  broader: traffic

heavy traffic:
  de: Schwerverkehr, Lkw-Verkehr, Schwerlastverkehr
  en: heavy traffic, lorry traffic, truck traffic
  es: tráfico pesado, transporte pesado
  fr: trafic poids lourds
  it: traffico pesante
  nl: vrachtverkeer, zwaar verkeer
  pl: ruch ciężarowy
  see: truck, freight transport, heavy load transport, lorry route
  broader: traffic

average daily traffic:
  de: DTV, durchschnittlicher täglicher Verkehr, Verkehrsstärke
  en: average daily traffic, AADT
  es: IMD, intensidad media diaria
  fr: TMJA, trafic moyen journalier
  it: TGM, traffico giornaliero medio
  nl: etmaalintensiteit
  pl: średni dobowy ruch, SDRR
  see: traffic count
  broader: traffic count

counting station:
  de: Zählstelle, Dauerzählstelle, Verkehrszählstelle
  en: counting station, count point, traffic counter
  es: estación de aforo, punto de aforo
  fr: poste de comptage, point de comptage
  it: postazione di conteggio
  nl: telpunt, tellocatie, telpost
  pl: punkt pomiaru ruchu
  see: traffic count
  see nl: telraam
  broader: traffic count

induction loop:
  de: Induktionsschleife
  en: induction loop, loop detector
  es: espira
  fr: boucle de comptage
  it: ?spire, spira induttiva, spira di traffico
  nl: detectielus, meetlus, tellus, verkeerslus
  pl: pętla indukcyjna
  see: traffic sensor, traffic camera
  broader: traffic sensor

number plate camera:
  de: Kennzeichenerfassung
  en: number plate camera, ANPR
  es: lector de matrículas
  fr: lecture de plaques, LAPI
  it: lettura targhe, varchi elettronici
  nl: ANPR, kentekencamera, ANPR-camera
  pl: rozpoznawanie tablic
  see: number plate recognition
  broader: number plate recognition

red light camera:
  de: Rotlichtblitzer, Ampelblitzer
  en: red light camera
  es: foto-rojo
  fr: radar feu rouge
  it: photored, infrazioni semaforiche
  nl: roodlichtcamera
  pl: rejestrator czerwonego światła
  see: speed camera
  broader: traffic camera

driving speed:
  da: fart
  de: Fahrgeschwindigkeit
  en: driving speed, vehicle speed, traffic speed
  es: velocidad de circulación
  fr: vitesse pratiquée
  it: velocità di percorrenza
  nl: rijsnelheid, gereden snelheid
  pl: prędkość jazdy, prędkość pojazdów
  sv: fart
  see: speed limit

speed display:
  de: Geschwindigkeitsanzeige, Dialogdisplay
  en: speed display, speed indicator sign
  es: radar pedagógico
  fr: radar pédagogique
  it: dissuasore elettronico
  nl: snelheidsdisplay, snelheidsinformatiebord
  pl: wyświetlacz prędkości

speeding:
  de: Geschwindigkeitsüberschreitung, Geschwindigkeitsverstoß, Raser
  en: speeding
  es: exceso de velocidad
  fi: ylinopeus, ylinopeuden
  fr: excès de vitesse
  hu: gyorshajtás
  it: eccesso di velocità
  lv: ātruma pārsniegšana
  nl: snelheidsovertreding
  pl: przekroczenie prędkości
  pt: excesso de velocidade
  ro: depășirea vitezei
  sv: fortkörning
  see: traffic offence, traffic fine, parking fine, wheel clamp, penalty points, speed limit
  broader: traffic offence

traffic check:
  de: Verkehrskontrolle
  en: traffic check, roadside check
  es: control de tráfico
  fr: contrôle routier
  it: controlli stradali
  nl: verkeerscontrole
  pl: kontrola drogowa
  broader: police checks

traffic information:
  da: trafikinfo, trafikinformation
  de: Verkehrsmeldung, Verkehrsinformation, Verkehrslage
  en: traffic information, traffic news, live traffic
  es: estado del tráfico, incidencias de tráfico
  et: liiklusinfo
  fr: info trafic, état du trafic
  hu: közlekedési hírek
  it: infomobilità, eventi di traffico
  nl: verkeersinformatie, verkeershinder
  pl: utrudnienia drogowe, utrudnienia w ruchu
  sl: prometne informacije
  sv: trafikinformation
  see: traffic, road closure, public transport disruption, replacement bus, detour

road death:
  de: Verkehrstote, Unfalltote
  en: road death, road fatalities
  es: muertos en carretera
  fr: mortalité routière, tués sur la route
  it: morti in incidenti stradali
  nl: verkeersdoden
  pl: śmiertelne ofiary wypadków
  see: traffic accident, road casualty
  broader: road casualty

cycling accident:
  de: Fahrradunfall, Fahrradunfälle, Radunfall
  en: cycling accident, bicycle accident, bike accident, collisions involving cyclists, cyclist casualties
  es: accidente de bicicleta, accidentes de bici
  fr: accident de vélo
  it: incidenti in bicicletta
  nl: fietsongeval, fietsongeluk
  pl: wypadki rowerowe, wypadki rowerzystów
  see: traffic accident
  broader: traffic accident

pedestrian accident:
  de: Fußgängerunfall, Fußgängerunfälle
  en: pedestrian accident
  es: atropello
  fr: accident de piéton
  it: investimento di pedone
  nl: voetgangersongeval
  pl: potrącenie pieszego
  see: traffic accident
  broader: traffic accident

railway accident:
  de: Bahnunfall, Eisenbahnunfall, Zugunglück
  en: railway accident, train crash, rail accident
  es: accidente ferroviario
  fr: accident ferroviaire
  it: incidente ferroviario
  nl: treinongeval, spoorwegongeval
  pl: wypadek kolejowy
  see: derailment, railway

air accident:
  de: Flugunfall, Flugzeugabsturz
  en: air accident, plane crash
  es: accidente aéreo
  fr: accident aérien
  it: incidente aereo
  nl: luchtvaartongeval, vliegramp
  pl: wypadek lotniczy, katastrofa lotnicza
  see: aviation

marine accident:
  de: Seeunfall, Schiffsunfall
  en: marine accident, shipping accident
  es: accidente marítimo
  fr: accident maritime
  it: sinistri marittimi
  nl: scheepsongeval
  pl: wypadek morski
  see: shipwreck

road user:
  de: Verkehrsteilnehmer
  en: road user
  es: usuarios de la vía
  fr: usagers de la route
  it: utenti della strada
  nl: weggebruiker, verkeersdeelnemer
  pl: uczestnik ruchu

crossing guard:
  de: Schülerlotse, Verkehrshelfer
  en: crossing guard, school crossing patrol
  es: patrulla escolar
  fr: patrouilleur scolaire
  it: nonni vigili
  nl: klaar-over, gemachtigd opzichter
  pl: przeprowadzacz dzieci

audible signal:
  de: Blindenampel, Blindenampeln
  en: audible signal, audible crossing
  es: semáforo sonoro, semáforo acústico
  fr: feux sonores
  it: semaforo sonoro
  nl: rateltikker
  pl: sygnalizacja dźwiękowa
  see: traffic light
  broader: traffic light

street name sign:
  de: Straßennamenschild, Straßenschild
  en: street name sign, street nameplate
  es: placa de calle
  fr: plaque de rue
  it: targa toponomastica
  nl: straatnaambord
  pl: tablica z nazwą ulicy
  see: street name, traffic sign
  broader: traffic sign

signboard:
  de: Schild, Schilder
  en: signboard, ?sign, signage
  es: letrero, ?señal
  fr: ?panneau, signalétique
  it: cartello, segnaletica
  nl: ?bord, borden
  pl: ?tablica, oznakowanie
  see: traffic sign

snow plough:
  bg: снегорин
  cs: pluh
  de: Schneepflug
  en: snow plough, snowplow
  es: máquina quitanieves, quitanieves
  fr: chasse-neige
  hr: ralica
  hu: hókotró
  it: spazzaneve
  nl: sneeuwploeg
  pl: pług śnieżny, pługopiaskarka, ?pług
  pt: limpa-neves
  sk: pluh
  see: winter maintenance, gritter, road maintenance
  broader: winter maintenance

gritter:
  de: Streufahrzeug
  en: gritter
  es: esparcidor de sal
  fr: saleuse
  it: spargisale
  nl: strooiwagen
  pl: piaskarka
  see: snow plough, road maintenance

cycle route:
  de: Radroute, Fahrradroute, Radwanderweg, Radfernweg
  en: cycle route, bike route, cycling route
  es: ruta ciclista, ruta en bicicleta, ruta cicloturista, itinerario ciclista
  fr: itinéraire cyclable, véloroute, circuit vélo
  it: itinerario ciclabile, percorso ciclabile, ciclovia, percorsi cicloturistici
  nl: fietsroute
  pl: trasa rowerowa, szlak rowerowy
  see: cycle path, cycle tour, cycle junction, greenway
  broader: cycle path

cycle tour:
  de: Radtour
  en: cycle tour
  es: excursión en bicicleta
  fr: balade à vélo
  it: gita in bicicletta
  nl: fietstocht
  pl: wycieczka rowerowa
  see: cycle route
  broader: cycle route

cycle network:
  de: Radverkehrsnetz, Radwegenetz, Radnetz
  en: cycle network, cycling network
  es: red ciclista
  fr: réseau cyclable
  it: rete ciclabile
  nl: fietsnetwerk, fietsroutenetwerk, fietsnet
  pl: sieć rowerowa
  see: cycle path
  broader: cycle path

cycle junction:
  de: Radknotenpunkt, Knotenpunktnetz, Radknotenpunkte
  en: cycle junction, cycle node
  es: nodo ciclista
  fr: points-nœuds vélo
  it: nodo ciclabile
  nl: fietsknooppunt, fietsknooppunten
  pl: węzeł rowerowy
  see: cycle route

cycle lane:
  de: Radfahrstreifen, Schutzstreifen, Radstreifen
  en: cycle lane, bike lane
  es: ciclocarril
  fr: bande cyclable
  it: corsia ciclabile
  nl: fietsstrook, fietsstroken, fietssuggestiestrook
  pl: pas rowerowy, pasy rowerowe
  see: cycle path
  broader: cycle path

contraflow cycling:
  de: Radverkehr in Gegenrichtung
  en: contraflow cycling
  es: carril bici a contramano
  fr: double-sens cyclable
  it: doppio senso ciclabile
  nl: beperkt eenrichtingsverkeer
  pl: kontrapas, kontraruch
  see: cycle path

advanced stop line:
  de: Fahrradschleuse
  en: advanced stop line, bike box
  es: avanzabici
  fr: sas vélo
  it: casa avanzata
  nl: fietsopstelvak
  pl: śluza rowerowa

cyclist:
  de: Radfahrer, Radfahrende, Fahrradfahrer, Radler
  en: cyclist, bike rider
  es: ciclista
  fr: cycliste
  it: ciclista, ciclisti
  nl: fietser, fietsers
  pl: rowerzysta, rowerzyści
  see: bicycle, cycling, bicycle traffic
  broader: road user

bicycle traffic:
  de: Radverkehr, Fahrradverkehr
  en: bicycle traffic, cycle traffic
  es: tráfico ciclista, movilidad ciclista
  fr: trafic cycliste, fréquentation vélo
  it: mobilità ciclistica, traffico ciclistico, flussi ciclabili
  nl: fietsverkeer, fietsgebruik, fietsintensiteit
  pl: ruch rowerowy
  see: bicycle, bicycle counter, cycling, cyclist
  broader: cycling

bicycle rack:
  bg: стойка за велосипеди
  de: Fahrradständer, Fahrradbügel, Anlehnbügel
  el: βάση ποδηλάτων
  en: bicycle rack, bike rack, cycle stand
  es: ?aparcabicis
  et: rattahoidja
  fr: arceau vélo, arceaux
  it: rastrelliera, portabiciclette
  lv: velostatīvs
  mt: xtilliera tar-roti
  nl: fietsenrek, fietsrek, fietsbeugel, fietsnietje
  pl: stojak rowerowy, stojaki na rowery
  see: bicycle parking, bicycle shelter, bicycle garage
  broader: bicycle parking

bicycle locker:
  de: Fahrradbox
  en: bicycle locker, bike locker, bike hangar
  es: aparcamiento seguro de bicicletas
  fr: box vélo, consigne vélo
  it: box bici
  nl: fietskluis, fietskluizen, fietstrommel
  pl: boks rowerowy
  see: bicycle parking, bicycle garage, bicycle shelter
  broader: bicycle parking

bicycle garage:
  de: Fahrradgarage, Fahrradparkhaus, Fahrradkeller
  en: bicycle garage, cycle parking station
  es: garaje de bicicletas
  fr: vélostation
  it: velostazione, ciclostazione
  nl: buurtstalling, buurtfietsenstalling
  pl: garaż rowerowy
  see: bicycle locker, bicycle parking, bicycle rack
  broader: bicycle parking

bicycle shelter:
  de: Fahrradunterstand
  en: bicycle shelter
  es: aparcabicis cubierto
  fr: abri vélo
  it: pensilina per biciclette
  nl: overdekte fietsenstalling, fietsoverkapping, fiets overkapping
  pl: wiata rowerowa
  see: bicycle locker, bicycle rack
  broader: bicycle parking

bike share station:
  cs: stanice sdílených kol
  da: bycykelstation
  de: Leihradstation, Fahrradverleihstation, Fahrradverleih Stationen, Leihradstationen
  en: bike share station, docking station
  es: estación de bicicletas, estaciones de bicis, estaciones de bicicletas
  fi: kaupunkipyöräasema, kaupunkipyörien asemat
  fr: station vélo
  it: stazioni bike sharing, postazioni bike sharing, ciclostazioni, ciclopostazioni
  nl: deelfietsstation, fietsstation, velostation
  pl: stacja rowerowa, stacje rowerów miejskich
  pt: estação de bicicletas partilhadas
  sv: lånecykelstation
  see: bike sharing
  broader: bike sharing

abandoned bicycle:
  de: Schrottrad, Schrotträder, Fahrradleiche, Schrottfahrrad, Schrottfahrräder
  en: abandoned bicycle, abandoned bike
  es: bicicleta abandonada
  fr: vélo épave
  it: biciclette abbandonate
  nl: fietswrak, weesfiets
  pl: porzucony rower
  broader: bicycle
  see nl: fietsdepot

bicycle tunnel:
  de: Radtunnel
  en: bicycle tunnel, cycle tunnel
  es: túnel ciclista
  fr: tunnel cyclable
  it: sottopasso ciclabile
  nl: fietstunnel
  pl: tunel rowerowy
  see: underpass
  broader: tunnel

bicycle bridge:
  de: Radbrücke, Fahrradbrücke
  en: bicycle bridge, cycle bridge
  es: pasarela ciclista
  fr: passerelle cyclable
  it: ponte ciclabile, passerella ciclopedonale
  nl: fietsbrug
  pl: kładka rowerowa
  see: footbridge
  broader: bridge

shared path:
  de: Geh- und Radweg
  en: shared path, shared-use path
  es: senda ciclopeatonal, acera bici
  fr: voie mixte piétons vélos
  it: ciclopedonale
  nl: gemengd fietspad
  pl: ciąg pieszo-rowerowy
  see: cycle path
  broader: cycle path

greenway:
  de: Bahntrassenradweg
  en: greenway, rail trail
  es: vía verde
  fr: voie verte
  ga: glasbhealach
  it: greenway
  nl: groene fietsroute
  pl: zielony szlak rowerowy
  see: cycle route, cycle path
  broader: cycle path

shared mobility:
  de: geteilte Mobilität, Sharing-Angebote
  en: shared mobility
  es: movilidad compartida
  fr: mobilité partagée
  it: mobilità condivisa, sharing mobility
  nl: deelmobiliteit, deelvervoer
  pl: mobilność współdzielona
  see: car sharing, bike sharing, electric scooter

mobility hub:
  de: Mobilitätsstation, Mobilstation, Mobilpunkt
  en: mobility hub
  es: nodo de movilidad
  fr: pôle de mobilité
  it: hub di mobilità
  nl: mobiliteitshub, mobipunt, Hoppinpunt
  pl: hub mobilności
  see: mobility as a service

scooter sharing:
  da: udlejningsløbehjul
  de: Rollersharing, E-Scooter-Verleih, Rollerverleih, Leihroller
  en: scooter sharing, scooter hire
  es: patinetes compartidos, alquiler de patinetes
  fi: vuokrapotkulauta
  fr: trottinettes en libre-service
  it: monopattini in sharing
  nl: deelstep
  pl: hulajnogi na minuty
  sv: hyrsparkcykel
  see: electric scooter, moped sharing, micromobility
  see de: E-Scooter Abstellflächen
  see nl: dropzone
  broader: shared mobility

moped sharing:
  de: Mopedsharing
  en: moped sharing
  es: motosharing, motos compartidas
  fr: scooters en libre-service
  it: scooter sharing
  nl: deelscooter
  pl: skutery na minuty
  see: scooter sharing, electric scooter
  broader: shared mobility

parking space:
  de: Stellplatz, Stellplätze, Parkstand, Parkbucht, Parkfläche
  en: parking space, parking bay, parking spot
  es: plaza de aparcamiento, plaza de estacionamiento
  fr: place de stationnement, place de parking
  it: posto auto, stalli di sosta, stallo
  nl: parkeerplaats, parkeervak, parkeerplek
  pl: miejsce parkingowe, miejsce postojowe
  see: parking
  broader: parking

on-street parking:
  de: Straßenparken, Parken im Straßenraum
  en: on-street parking, street parking
  es: aparcamiento en superficie
  fr: stationnement sur voirie
  it: sosta su strada
  nl: straatparkeren, straatparkeerplaatsen
  pl: parkowanie przyuliczne
  see: parking
  broader: parking

short-stay parking:
  de: Kurzzeitparken, Kurzparkzone, Kurzzeitparkplatz, Kurzzeitparkplätze
  en: short-stay parking
  es: aparcamiento de rotación
  fr: arrêt minute, stationnement de courte durée
  it: sosta breve, sosta a rotazione
  nl: kortparkeren, kortparkeerplaats, shop en go
  pl: parkowanie krótkoterminowe
  see: parking zone, disc parking zone
  broader: parking

kiss and ride:
  de: Elternhaltestelle, Kiss and Ride
  en: kiss and ride, drop-off zone
  es: kiss and ride
  fr: dépose-minute
  it: kiss and ride
  nl: zoenzone, kiss and ride
  pl: kiss and ride
  see: school street
  see de: Elterntaxi

free parking:
  de: kostenlos parken, kostenlose Parkplätze
  en: free parking
  es: aparcamiento gratuito
  fr: stationnement gratuit, parking gratuit
  it: parcheggio gratuito
  nl: gratis parkeren
  pl: bezpłatny parking, darmowy parking
  see: parking
  broader: parking

motorcycle parking:
  de: Motorradparkplatz, Motorradparkplätze
  en: motorcycle parking
  es: aparcamiento de motos, reservas de motos, aparcamotos
  fr: stationnement deux-roues
  it: parcheggio moto, stalli moto, sosta moto, parcheggi motocicli
  nl: motorparkeerplaats, motorparking
  pl: parking dla motocykli
  see: parking
  broader: parking

parking pressure:
  de: Parkdruck, Parkraumauslastung
  en: parking pressure, parking demand
  es: demanda de aparcamiento
  fr: pression du stationnement
  it: domanda di sosta
  nl: parkeerdruk
  pl: popyt na parkowanie
  see: parking occupancy
  broader: parking occupancy

parking standard:
  de: Stellplatzsatzung, Stellplatzschlüssel
  en: parking standard, parking requirement
  es: dotación de aparcamiento
  fr: norme de stationnement
  it: standard parcheggi
  nl: parkeernorm
  pl: normatyw parkingowy

disabled parking permit:
  de: Behindertenparkausweis
  en: disabled parking permit, blue badge
  es: tarjeta de estacionamiento para discapacitados
  fr: carte mobilité inclusion
  it: contrassegno disabili, contrassegno invalidi
  nl: gehandicaptenparkeerkaart
  pl: karta parkingowa
  see: disabled parking
  broader: parking permit

parking warden:
  de: Politesse
  en: parking warden, traffic warden
  es: controlador de estacionamiento
  fr: ASVP
  it: ausiliari della sosta
  nl: parkeerwachter
  pl: kontroler parkowania
  see: parking enforcement

parking enforcement:
  de: Verkehrsüberwachung
  en: parking enforcement
  es: control de estacionamiento
  fr: contrôle du stationnement
  it: controllo della sosta
  nl: parkeercontrole, parkeerhandhaving
  pl: kontrola parkowania
  see: parking warden

wheel clamp:
  bg: скоба
  cs: botička, botiček
  de: Parkkralle
  en: wheel clamp
  es: cepo
  fr: sabot de Denver
  it: ganasce
  nl: wielklem
  pl: blokada na koło
  sk: papuča
  see: traffic offence, traffic fine, parking fine, penalty points, speeding

garage:
  bg: гараж
  cs: garáž
  da: garage
  de: Garage
  en: garage, lock-up garage
  es: garaje, cochera
  fr: ?garage, box de garage
  hr: garaža
  hu: garázs
  it: garage, box auto
  nl: garage, garagebox
  pl: garaż
  pt: garagem, garagens
  ro: garaj
  sk: garáž
  sl: garaža
  sv: garage
  see: parking, parking garage

van:
  cs: dodávka
  da: varevogn, varebil
  de: Lieferwagen, Kleintransporter, leichte Nutzfahrzeuge
  en: van, delivery van, light commercial vehicle
  es: furgoneta, furgón
  et: kaubik
  fi: pakettiauto, paku
  fr: camionnette, fourgon, utilitaire léger, ?utilitaire
  ga: veain
  hu: furgon, kisteherautó
  it: furgone, veicoli commerciali leggeri
  mt: vann, van
  nl: bestelwagen, bestelauto, bestelbus, lichte vracht
  pl: samochód dostawczy, furgonetka, dostawczak
  pt: carrinha
  ro: autoutilitară, dubă
  sk: dodávka, dodávok
  sl: kombi
  sv: skåpbil
  see: truck, vehicle, lorry driver
  broader: commercial vehicle

commercial vehicle:
  de: Nutzfahrzeug
  en: commercial vehicle, goods vehicle
  es: vehículo industrial, vehículo comercial
  fr: véhicule utilitaire
  it: veicoli commerciali, veicoli industriali
  nl: bedrijfsvoertuig
  pl: pojazd użytkowy
  see: truck, van
  broader: vehicle

vehicle trailer:
  de: Anhänger
  en: vehicle trailer, trailer
  es: remolque
  fr: remorque
  it: rimorchio
  nl: aanhangwagen
  pl: przyczepa
  see: semi-trailer
  broader: vehicle

semi-trailer:
  de: Auflieger
  en: semi-trailer
  es: semirremolque
  fr: semi-remorque
  it: semirimorchio
  nl: oplegger
  pl: naczepa
  see: vehicle trailer
  broader: vehicle trailer

touring caravan:
  bg: каравана
  cs: karavan
  da: campingvogn
  de: Wohnwagen
  el: τροχόσπιτο
  en: touring caravan, caravan
  es: caravana
  et: haagissuvila, karavan
  fi: asuntovaunu
  fr: caravane
  ga: carbhán
  hr: kamp kućica
  hu: lakókocsi
  it: roulotte
  mt: karavan
  nl: caravan
  pl: przyczepa kempingowa
  pt: caravana
  ro: rulotă
  sk: karavan
  sv: husvagn
  see: camping, campervan, motorhome site
  broader: vehicle trailer

motor scooter:
  bg: скутер
  cs: skútr
  da: scooter
  de: Motorroller
  el: σκούτερ
  en: motor scooter
  es: escúter, scooter
  et: roller
  fi: skootteri
  fr: ?scooter
  hr: skuter
  hu: robogó
  it: ?scooter
  lt: motoroleris
  lv: motorollers
  nl: motorscooter, scooter
  pl: skuter
  pt: scooter
  ro: scuter
  sk: skúter, skútru
  sl: skuter
  sv: skoter
  see: moped, motorcycle
  broader: motorcycle

quad bike:
  de: Quad
  en: quad bike
  es: quad
  fr: quad
  it: quad
  nl: quad
  pl: quad, czterokołowiec
  see es: cuadriciclo
  see fr: quadricycle
  see it: quadriciclo
  broader: vehicle

mobility scooter:
  de: Elektromobil, Seniorenmobil
  en: mobility scooter
  es: scooter de movilidad
  fr: scooter PMR
  it: scooter per disabili
  nl: scootmobiel
  pl: skuter inwalidzki
  broader: assistive device

coach:
  de: Reisebus
  el: πούλμαν
  en: coach, tour bus
  es: autocar, autocares
  fr: autocar
  it: pullman
  mt: coach
  nl: touringcar, autocar
  pl: autokar
  ro: autocar, autocare
  see: bus, trolleybus, long-distance bus, minibus
  broader: bus

long-distance bus:
  da: fjernbus
  de: Fernbus
  el: υπεραστικά λεωφορεία
  en: long-distance bus, intercity bus
  es: autobús de largo recorrido
  et: kaugbuss, kaugbussi
  fi: kaukobussi
  fr: autocar longue distance
  hu: távolsági busz
  it: autobus a lunga percorrenza
  nl: langeafstandsbus
  pl: autobus dalekobieżny, autobus międzymiastowy
  sv: långfärdsbuss
  see: bus, regional bus, trolleybus, coach, minibus
  broader: bus

regional bus:
  de: Regionalbus, Überlandbus
  en: regional bus
  es: autobús interurbano
  fr: car interurbain
  it: autobus extraurbano, autolinee extraurbane
  nl: streekbus
  pl: autobus regionalny
  see: long-distance bus
  broader: bus

city bus:
  bg: градски автобус
  de: Stadtbus
  en: city bus, urban bus
  es: autobús urbano
  fr: bus urbain
  hr: gradski autobus
  it: autobus urbano
  nl: stadsbus
  pl: autobus miejski
  sl: mestni avtobus
  see: bus, public transport
  broader: bus

minibus:
  de: Kleinbus
  en: minibus
  es: microbús
  fr: minibus
  it: minibus, pulmino
  lt: mikroautobusas
  lv: mikroautobuss, busiņš
  mt: minibus
  nl: minibus
  pl: mikrobus
  ro: microbuz
  see: bus, trolleybus, long-distance bus, coach
  broader: bus

express bus:
  de: Schnellbus, Expressbus
  en: express bus
  es: autobús exprés
  fr: bus express
  it: autobus espresso
  nl: snelbus
  pl: autobus pospieszny
  see: bus, bus rapid transit
  broader: bus

bus rapid transit:
  de: Schnellbussystem
  en: bus rapid transit
  es: autobús de tránsito rápido
  fr: BHNS
  it: autobus a transito rapido
  nl: hoogwaardig busvervoer
  pl: szybki transport autobusowy
  see: express bus
  broader: bus

community bus:
  de: Bürgerbus
  en: community bus
  es: autobús comunitario
  fr: bus citoyen
  it: autobus di comunità
  nl: buurtbus
  pl: autobus gminny
  see: demand-responsive transport
  broader: bus
  see fr: transport solidaire
  see it: trasporto sociale

disabled transport:
  de: Behindertenfahrdienst, Sonderfahrdienst
  en: disabled transport, paratransit
  es: transporte adaptado
  fr: transport adapté, transport PMR
  it: trasporto disabili
  nl: aangepast vervoer, doelgroepenvervoer
  pl: transport osób niepełnosprawnych, przewóz niepełnosprawnych
  see: accessible taxi

accessible taxi:
  de: Rollstuhltaxi
  en: accessible taxi
  es: taxis adaptados, eurotaxi
  fr: taxi PMR
  it: taxi per disabili
  nl: rolstoeltaxi
  pl: taksówka dla niepełnosprawnych
  see: disabled transport
  broader: taxi

new registrations:
  de: Neuzulassung, Neuwagen, Erstzulassung, Autozulassungen
  en: new registrations, new car registrations, new cars
  es: matriculaciones, coches nuevos, coches matriculados, vehículos matriculados
  fr: immatriculations neuves, voitures neuves
  it: prime iscrizioni veicoli, immatricolazioni
  nl: nieuwe inschrijvingen voertuigen, nieuwe personenauto's
  pl: pierwsze rejestracje, nowe samochody
  see: vehicle registration, used car
  broader: vehicle registration

car ownership:
  de: Motorisierungsgrad, Pkw-Dichte, Autobesitz
  en: car ownership, motorisation rate
  es: índice de motorización
  fr: taux de motorisation, équipement automobile
  it: tasso di motorizzazione
  nl: wagenbezit, motorisatiegraad, autobezit
  pl: wskaźnik motoryzacji
  see: vehicle stock

car make:
  de: Automarke, Fahrzeugmarke
  en: car make, car brand
  es: marca de coche, marca de vehículo
  fr: marque de voiture
  it: marca auto
  nl: automerk
  pl: marka samochodu, marka pojazdu
  see: car manufacturer

vehicle type:
  de: Fahrzeugart, Fahrzeugtyp, Fahrzeugklasse
  en: vehicle type, vehicle category
  es: tipo de vehículo
  fr: type de véhicule
  it: tipo di veicolo, categoria veicolo
  nl: voertuigtype, voertuigsoort
  pl: rodzaj pojazdu
  sv: fordonsslag
  see: vehicle

vehicle age:
  de: Fahrzeugalter
  en: vehicle age, age of cars
  es: antigüedad de vehículos, antigüedad de los coches
  fr: âge des véhicules
  it: anzianità dei veicoli
  nl: leeftijd voertuigen
  pl: wiek pojazdów
  see: vehicle stock

engine capacity:
  de: Hubraum
  en: engine capacity, engine size
  es: cilindrada
  fr: cylindrée
  it: cilindrata
  nl: cilinderinhoud
  pl: pojemność silnika

emission standard:
  bg: екокатегория на автомобил
  cs: emisní třída
  da: euronorm
  de: Abgasnorm, Schadstoffklasse, Euronorm
  en: emission standard, Euro standard, emission class
  es: norma Euro
  et: heitenorm
  fi: päästöluokka
  fr: norme Euro
  hr: emisijski razred
  hu: környezetvédelmi osztály
  it: classe Euro, classe ambientale veicolo
  lt: taršos klasė
  lv: emisiju klase
  nl: euronorm, emissieklasse
  pl: norma Euro, norma emisji spalin, norma spalin, normy emisji spalin
  pt: norma Euro
  ro: normă de poluare, normă Euro
  sk: emisná trieda
  sl: emisijski razred
  sv: utsläppsklass
  see: vehicle emissions, emissions sticker, fuel consumption

emissions sticker:
  de: Umweltplakette
  en: emissions sticker
  es: distintivo ambiental, etiqueta ambiental coches, etiqueta ambiental
  fr: Crit'Air, vignette Crit'Air, vignette Critair
  it: bollino ambientale
  nl: milieusticker
  pl: nalepka ekologiczna
  see: emission standard, low-emission zone

exhaust gas:
  da: udstødningsgas
  de: Abgas, Abgase
  el: καυσαέριο
  en: exhaust gas, exhaust fumes
  es: gases de escape
  fi: pakokaasut
  fr: gaz d'échappement
  hu: kipufogógáz
  it: gas di scarico
  nl: uitlaatgas, uitlaatgassen
  pl: spaliny
  sv: avgaser
  see: vehicle emissions, air quality, smog
  broader: emission

car scrapping:
  de: Autoverwertung, verschrottete Autos, verschrottet
  en: car scrapping
  es: achatarramiento
  fr: mise à la casse
  it: autodemolizione, rottamazione auto
  nl: autosloop
  pl: złomowanie
  see: scrapyard, end-of-life vehicle, abandoned vehicle

scrapyard:
  de: Schrottplatz
  en: scrapyard
  es: desguace
  fr: casse automobile
  it: autodemolitori
  nl: autosloperij
  pl: stacja demontażu pojazdów
  see: car scrapping, abandoned vehicle, end-of-life vehicle

brake:
  de: Bremse
  en: brake
  es: freno
  fr: frein
  it: freno, freni
  nl: remmen
  pl: hamulec, hamulce

axle load:
  de: Achslast
  en: axle load, axle weight
  es: carga por eje
  fr: charge à l'essieu
  it: carico per asse
  nl: aslast
  pl: nacisk na oś
  see: weight restriction

licence withdrawal:
  de: Führerscheinentzug
  en: licence withdrawal, driving disqualification
  es: retirada del carné
  fr: retrait de permis
  it: ritiro patente
  nl: rijontzegging, intrekking rijbewijs
  pl: zatrzymane prawa jazdy
  see: driving licence
  see it: sospensione patente

motorist:
  de: Autofahrer
  en: motorist, car driver
  es: automovilista
  fr: automobiliste
  it: automobilista
  nl: automobilist
  pl: kierujący samochodem
  see: driver
  broader: driver

bus driver:
  da: buschauffør
  de: Busfahrer
  en: bus driver
  es: conductor de autobús
  et: bussijuht
  fi: bussikuski
  fr: conducteur de bus
  hu: buszvezető
  it: autista di autobus
  nl: buschauffeur
  pl: kierowca autobusu
  sv: busschaufför
  see: driver, lorry driver, tachograph
  broader: driver

taxi licence:
  de: Taxikonzession, Taxigenehmigung
  en: taxi licence, taxi license
  es: licencia de taxi
  fr: licence de taxi
  it: licenze taxi
  nl: taxivergunning
  pl: licencja taxi, licencje taksówkarskie, licencje taxi
  see: taxi
  broader: permit

private hire:
  de: Mietwagen mit Fahrer
  en: private hire, minicab, ride hailing, ride-hailing
  es: VTC, licencias VTC
  fr: VTC
  it: NCC, noleggio con conducente
  nl: verhuur met chauffeur
  pl: przewóz okazjonalny
  pt: TVDE
  see: taxi, Uber, taxi driver, taxi rank

fast charger:
  de: Schnellladesäule, Schnelllader, Schnellladestation
  en: fast charger, rapid charger
  es: recarga rápida
  fr: recharge rapide
  it: ricarica veloce, ricarica rapida
  nl: snellader, snellaadstation
  pl: szybka ładowarka
  see: charging station
  broader: charging station

charging session:
  de: Ladevorgang, Ladevorgänge
  en: charging session
  es: sesión de recarga
  fr: session de recharge
  it: sessione di ricarica
  nl: laadsessie, laadbeurt
  pl: sesja ładowania
  see: charging station

tram stop:
  de: Straßenbahnhaltestelle, Tramhaltestelle
  en: tram stop
  es: parada de tranvía
  fr: arrêt de tram, station de tramway
  hu: villamosmegálló
  it: fermata del tram
  nl: tramhalte, tramhaltes
  pl: przystanek tramwajowy, przystanki tramwajowe
  ro: stație de tramvai
  sv: spårvagnshållplats
  see: bus stop, tram, bus shelter

metro station:
  da: metrostation
  de: U-Bahnhof, U-Bahnhöfe, U-Bahn-Station
  en: metro station, subway station, underground station
  es: estación de metro, boca de metro
  fi: metroasema
  fr: station de métro
  hu: metróállomás
  it: stazione della metropolitana, fermate metro
  nl: metrostation, metrohalte
  pl: stacja metra
  pt: estação de metro
  ro: stație de metrou
  sv: tunnelbanestation
  see: metro, metro line
  broader: metro

metro line:
  de: U-Bahn-Linie
  en: metro line, subway line
  es: línea de metro, líneas de metro
  fi: metrolinja
  fr: ligne de métro
  it: linea metropolitana, linea metro
  nl: metrolijn
  pl: linia metra
  pt: linha de metro
  ro: linii de metrou
  see: metro, metro network, transit route, metro station, tram line, transit map
  broader: metro

metro network:
  de: U-Bahn-Netz
  en: metro network
  es: red de metro
  fr: réseau de métro
  it: rete metropolitana
  nl: metronet
  pl: sieć metra
  see: metro line
  broader: metro

line:
  de: Linie
  en: ?line
  es: línea
  fr: ligne
  it: linea, linee
  nl: lijn
  pl: linia
  general: true

terminus:
  de: Endhaltestelle, Endstation
  en: terminus
  es: final de línea
  fr: terminus
  it: capolinea
  nl: eindhalte, eindstation
  pl: przystanek końcowy, pętla autobusowa
  see: bus stop

transport interchange:
  cs: přestupní uzel
  de: Umsteigeknoten, Umsteigepunkt, Verknüpfungspunkt
  en: transport interchange, transfer hub, interchange
  es: intercambiador, intercambiadores
  fi: matkakeskus, matkakeskuksen
  fr: pôle d'échanges
  it: nodo di interscambio
  nl: overstappunt, ov-knooppunt
  pl: węzeł przesiadkowy, centrum przesiadkowe, węzły przesiadkowe
  pt: interface de transportes
  sk: prestupný uzol
  sv: resecentrum
  see: bus station

changing trains:
  de: Umstieg, Umsteigen
  en: changing trains, connecting service
  es: transbordo
  fr: ?correspondance
  it: coincidenze
  nl: overstappen, ?overstap
  pl: przesiadka

departure:
  de: Abfahrt
  en: departure, departure time
  es: ?salidas, hora de salida
  fr: départ
  it: partenza
  nl: ?vertrek, vertrektijd
  pl: odjazd
  see: timetable, arrival
  broader: timetable
  see de: Abflug, Abflüge
  see es: tiempos de espera autobús
  see pl: odlot

arrival:
  de: Ankunft, Ankünfte
  en: arrival, arrival time
  es: llegada
  fr: arrivée
  it: arrivo, arrivi
  nl: aankomst, aankomsttijd
  pl: przyjazd
  see: departure, timetable
  see pl: przylot

departure board:
  de: Abfahrtsmonitor, Abfahrtstafel
  en: departure board
  es: panel de salidas
  fr: prochains passages
  it: paline elettroniche
  nl: vertrekbord
  pl: tablica odjazdów
  see: timetable, passenger information
  broader: passenger information

passenger information:
  de: Fahrgastinformation
  en: passenger information
  es: información al viajero
  fr: information voyageurs
  it: informazioni ai viaggiatori
  nl: reisinformatie, reizigersinformatie
  pl: informacja pasażerska
  see: departure board

service frequency:
  de: Takt, Taktung, Bedienungshäufigkeit
  en: service frequency, headway
  es: frecuencia de paso
  fr: fréquence de passage, cadencement
  it: frequenza delle corse
  nl: bedieningsfrequentie
  pl: częstotliwość kursowania
  see: timetable

cancelled train:
  de: Zugausfall, Zugausfälle, Fahrtausfall
  en: cancelled train, train cancellation
  es: trenes cancelados
  fr: trains supprimés
  it: treni soppressi, treni cancellati
  nl: afgeschafte treinen, treinuitval
  pl: odwołane pociągi
  see: delay

punctuality:
  de: Pünktlichkeit, pünktlich
  en: punctuality, on-time performance
  es: puntualidad
  fi: täsmällisyys, täsmällisyyden
  fr: ponctualité
  ga: poncúlacht
  it: puntualità
  nl: stiptheid, punctualiteit
  pl: punktualność
  pt: pontualidade
  ro: punctualitate
  sv: punktlighet
  see: delay

journey:
  de: Fahrt, Fahrten
  en: journey, trip
  es: trayecto, ?viaje
  fr: trajet
  it: tragitto, ?corse
  nl: ?rit, ritten
  pl: przejazd, przejazdy

origin-destination:
  bg: матрица на пътуванията
  de: Quelle-Ziel-Matrix, Verkehrsverflechtung
  en: origin-destination, OD matrix, origin-destination matrix
  es: origen-destino
  fr: origine-destination
  it: origine destinazione, matrice OD
  nl: herkomst-bestemming
  pl: więźba ruchu
  see: travel behaviour

means of transport:
  da: transportmiddel, transportmidler
  de: Verkehrsmittel, Transportmittel, Verkehrsträger
  el: μεταφορικά μέσα
  en: means of transport, mode of transport
  es: medio de transporte, modo de transporte, medios de transporte
  fi: kulkuväline
  fr: mode de transport, moyen de transport
  hu: közlekedési eszköz
  it: mezzo di trasporto, mezzi di trasporto
  nl: vervoermiddel, vervoerswijze, vervoermiddelen
  pl: środek transportu, środki transportu
  pt: meios de transporte
  ro: mijloace de transport
  sv: transportmedel
  see: transport

travel survey:
  da: transportvaneundersøgelse
  de: Mobilitätsbefragung, Mobilitätserhebung, Verkehrsbefragung
  el: έρευνα μετακινήσεων
  en: travel survey, mobility survey
  es: encuesta de movilidad
  et: liikumisuuring
  fi: henkilöliikennetutkimus, henkilöliikennetutkimuksen
  fr: enquête déplacements, enquête mobilité
  ga: suirbhé taistil
  it: indagine sulla mobilità
  lt: kelionių tyrimas
  lv: mobilitātes aptauja
  mt: stħarriġ dwar l-ivvjaġġar
  nl: verplaatsingsonderzoek, mobiliteitsonderzoek
  pl: badanie ruchu, badanie mobilności
  pt: inquérito à mobilidade
  sl: anketa o mobilnosti
  sv: resvaneundersökning
  see: travel behaviour, modal split
  broader: survey

passenger transport:
  de: Personenverkehr, Personenbeförderung
  en: passenger transport
  es: transporte de viajeros, transporte de pasajeros
  fr: transport de voyageurs
  it: trasporto passeggeri, trasporto persone
  nl: personenvervoer, reizigersvervoer
  pl: przewozy pasażerskie, przewóz osób
  see: passenger
  broader: transport

ridership:
  de: Fahrgastzahlen, Fahrgastaufkommen, Einsteiger, Fahrgastzählung
  en: ridership, passenger numbers, boardings
  es: viajeros transportados, número de viajeros
  fr: voyageurs transportés, fréquentation des transports
  it: passeggeri trasportati, saliti e discesi
  nl: reizigersaantallen, instappers, opstappers
  pl: liczba pasażerów, potoki pasażerskie
  see: passenger
  broader: passenger

passenger-kilometres:
  de: Personenkilometer
  en: passenger-kilometres, passenger km
  es: viajeros-kilómetro
  fr: voyageurs-kilomètres
  it: passeggeri-km
  nl: reizigerskilometers
  pl: pasażerokilometry
  see: passenger

tonne-kilometres:
  de: Tonnenkilometer
  en: tonne-kilometres, tonne km
  es: toneladas-kilómetro
  fr: tonnes-kilomètres
  it: tonnellate-km
  nl: tonkilometer
  pl: tonokilometry
  see: freight transport

fare zone:
  bg: тарифна зона
  cs: tarifní zóna
  da: takstzone
  de: Tarifzone, Tarifgebiet
  el: ζώνη τιμολόγησης
  en: fare zone
  es: zona tarifaria
  et: piletitsoon
  fi: maksuvyöhyke
  fr: zone tarifaire
  hr: tarifna zona
  hu: díjzóna
  it: zona tariffaria
  nl: tariefzone
  pl: strefa biletowa, strefa taryfowa
  pt: zona tarifária
  ro: zonă tarifară
  sk: tarifná zóna
  sl: tarifno območje
  sv: taxezon
  see: season ticket

ticket validation:
  de: Fahrscheinentwertung
  en: ticket validation
  es: validación de billetes, validaciones
  fr: validations de titres
  it: convalida biglietti
  nl: inchecken
  pl: kasowanie biletów
  see: ticket validator

ticket validator:
  de: Entwerter
  en: ticket validator
  es: canceladora
  fr: valideur
  it: obliteratrice
  nl: ontwaarder
  pl: kasownik
  see: ticket validation

ticket inspection:
  de: Fahrkartenkontrolle, Fahrscheinkontrolle
  en: ticket inspection, ticket inspector
  es: inspección de billetes
  fr: contrôle des titres
  it: controllo biglietti
  nl: kaartcontrole
  pl: kontrola biletów
  see: fare evasion

turnstile:
  cs: turniket
  de: Drehkreuz
  en: turnstile, ticket gate
  es: torniquete, torno de acceso
  fr: tourniquet, portillon
  it: tornello
  nl: tourniquet, toegangspoortje
  pl: kołowrotek wejściowy
  pt: torniquete
  ro: turnichet
  see: door access system, key card

waiting room:
  de: Warteraum, Wartesaal
  en: waiting room
  es: sala de espera
  fr: salle d'attente
  it: sala d'attesa
  nl: wachtruimte, wachtzaal
  pl: poczekalnia

escalator:
  bg: ескалатор
  cs: eskalátor
  da: rulletrappe
  de: Rolltreppe, Fahrtreppe
  el: κυλιόμενες σκάλες
  en: escalator
  es: escalera mecánica
  et: eskalaator
  fi: liukuportaat, rullaportaat
  fr: escalier mécanique, escalator
  ga: staighre beo
  hr: pokretne stepenice
  hu: mozgólépcső
  it: scala mobile, scale mobili
  lt: eskalatorius
  lv: eskalators
  mt: eskalejter
  nl: roltrap, roltrappen
  pl: schody ruchome
  pt: escada rolante
  ro: scară rulantă
  sk: eskalátor
  sl: tekoče stopnice
  sv: rulltrappa
  see: lift, stairs

railway track:
  de: Gleis, Schiene, Gleisanlage
  en: railway track, train tracks, rail track
  es: vía férrea, vías del tren
  fr: voie ferrée
  it: binario, binari
  nl: spoorbaan, treinspoor, rails
  pl: tory, tor kolejowy, torowisko
  see: railway
  broader: railway

railway line:
  de: Bahnstrecke, Bahnlinie, Eisenbahnstrecke
  en: railway line, train line
  es: línea ferroviaria, línea de ferrocarril
  fr: ligne ferroviaire
  it: linea ferroviaria
  nl: spoorlijn
  pl: linia kolejowa
  see: railway, rail network
  broader: railway

rail network:
  de: Schienennetz
  en: rail network
  es: red ferroviaria
  fr: réseau ferré
  it: rete ferroviaria
  nl: spoorwegnet, spoornet
  pl: sieć kolejowa
  see: railway line, railway
  broader: railway

tram track:
  de: Straßenbahngleis
  en: tram track, tram rails
  es: vía de tranvía
  fr: voie de tramway
  it: binari del tram
  nl: tramspoor, tramsporen, trambaan
  pl: tory tramwajowe
  see: tram line

railway switch:
  de: ?Weiche
  en: railway switch, railway points
  es: desvío ferroviario
  fr: aiguillage
  it: deviatoio
  nl: spoorwissel
  pl: rozjazd, zwrotnica

electrification:
  de: Elektrifizierung, elektrifiziert
  en: electrification, electrified
  es: electrificación
  fr: électrification
  it: elettrificazione
  nl: elektrificatie
  pl: elektryfikacja

regional train:
  da: regionaltog
  de: Regionalzug, Regionalbahn, Regionalverkehr, SPNV
  en: regional train, local train
  es: tren regional, media distancia
  fr: TER, train régional
  it: treno regionale
  nl: stoptrein, regionale trein
  pl: pociąg regionalny
  see: train, commuter train
  broader: train

long-distance train:
  de: Fernzug, Fernverkehr
  en: long-distance train, intercity train
  es: tren de larga distancia
  fi: kaukojuna
  fr: Intercités, grandes lignes
  it: treni a lunga percorrenza
  nl: intercity
  pl: pociąg dalekobieżny
  see: train, high-speed train
  broader: train

locomotive:
  bg: локомотив
  cs: lokomotiva
  da: lokomotiv
  de: Lokomotive, Lok
  el: μηχανή τρένου
  en: locomotive
  es: locomotora
  et: vedur
  fi: veturi
  fr: locomotive
  ga: inneall traenach
  hr: lokomotiva
  hu: mozdony
  it: locomotiva
  lt: lokomotyvas
  lv: lokomotīve
  mt: lokomotiva
  nl: locomotief, locomotieven
  pl: lokomotywa
  pt: locomotiva
  ro: locomotivă
  sk: lokomotíva, rušeň
  sl: lokomotiva
  sv: lok
  see: rolling stock, railway wagon
  broader: rolling stock

railway wagon:
  bg: вагон
  cs: železniční vůz, vagon
  da: togvogn
  de: Waggon
  el: βαγόνι
  en: railway wagon, railway carriage, train carriages
  es: vagón
  et: vagun
  fi: junavaunu
  fr: wagon
  hr: vagon
  hu: vasúti kocsi
  it: vagone
  lt: vagonas
  lv: vagons
  mt: vagun
  nl: wagon, treinwagon
  pl: wagon
  pt: vagão, carruagens, vagões
  ro: vagon, vagoane
  sk: železničný vozeň, vagón
  sl: vagon
  sv: järnvägsvagn
  see: rolling stock, freight wagon, locomotive
  broader: rolling stock

freight wagon:
  de: Güterwagen
  en: freight wagon
  es: vagón de mercancías
  fr: wagon de marchandises
  it: carri merci
  nl: goederenwagon
  pl: wagon towarowy
  see: railway wagon
  broader: railway wagon

heritage railway:
  de: Museumsbahn
  en: heritage railway, tourist train
  es: tren turístico
  fr: train touristique
  it: ferrovia turistica, treno storico
  nl: museumspoorlijn
  pl: kolej turystyczna
  see nl: stoomtrein
  broader: railway

funicular:
  de: Standseilbahn
  en: funicular
  es: funicular, funiculares
  fi: funikulaari
  fr: funiculaire
  hr: uspinjača
  hu: sikló
  it: funicolare
  lt: funikulierius
  lv: funikulieris
  mt: funikular
  nl: kabelspoorweg
  pl: kolej linowo-terenowa
  pt: funicular
  ro: funicular
  sl: vzpenjača
  see: cable car, ski lift, chairlift
  broader: cable car

freight terminal:
  de: Güterterminal, Güterbahnhof, Güterverkehrszentrum
  en: freight terminal, intermodal terminal
  es: terminal de mercancías, terminal intermodal
  fr: terminal de fret, plateforme multimodale
  it: interporto, scalo merci
  nl: goederenterminal, overslagterminal
  pl: terminal intermodalny, terminal towarowy
  see: logistics, rail freight

road haulage:
  de: Straßengüterverkehr, Güterkraftverkehr
  en: road haulage, road freight
  es: mercancías por carretera
  fr: transport routier de marchandises, transport routier
  hr: prijevoz tereta kamionom
  it: autotrasporto, trasporto su gomma
  nl: goederenwegvervoer, wegtransport
  pl: drogowy transport towarów
  pt: transporte rodoviário
  sv: lastbilstransport
  see: freight transport
  broader: freight transport

cargo handling:
  de: Güterumschlag, Hafenumschlag
  en: cargo handling, transshipment, port throughput
  es: tráfico portuario, mercancías embarcadas
  fr: trafic portuaire, transbordement
  it: movimentazione merci, traffico portuale, merci movimentate, merci imbarcate
  nl: overslag, goederenoverslag
  pl: przeładunek, przeładunki, obroty ładunkowe, przeładunki w portach
  see: seaport, port call
  see de: Containerumschlag
  see it: traffico merci

bulk cargo:
  de: Massengut, Schüttgut
  en: bulk cargo, dry bulk
  es: graneles
  fr: ?vrac, vracs solides
  it: rinfuse
  nl: bulkgoederen, droge bulk, massagoed
  pl: ładunki masowe
  see: freight transport, seaport
  broader: freight transport

container terminal:
  de: Containerterminal, Containerhafen
  en: container terminal
  es: terminal de contenedores
  fr: terminal à conteneurs
  it: terminal container
  nl: containerterminal
  pl: terminal kontenerowy
  see: seaport
  broader: freight terminal

cargo ship:
  da: fragtskib
  de: Frachtschiff, Frachter
  en: cargo ship, freighter
  es: buque de carga, buque mercante
  fi: rahtilaiva
  fr: navire de commerce
  hu: teherhajó
  it: nave mercantile
  nl: vrachtschip, vrachtschepen
  pl: statek towarowy
  sv: lastfartyg
  see: ship, container ship, ship traffic, cruise, cruise ship
  broader: ship

container ship:
  da: containerskib
  de: Containerschiff
  en: container ship
  es: portacontenedores
  fr: porte-conteneurs
  it: portacontainer
  nl: containerschip
  pl: kontenerowiec
  see: cargo ship, seaport
  broader: cargo ship

cruise ship:
  de: Kreuzfahrtschiff
  en: cruise ship
  es: crucero
  fr: paquebot
  it: nave da crociera
  nl: cruiseschip, cruiseschepen
  pl: wycieczkowiec, statek wycieczkowy, statki wycieczkowe
  see: ship, cruise passengers, cruise, cargo ship, ship traffic
  broader: ship

cruise:
  de: Kreuzfahrt
  en: cruise
  es: viaje en crucero
  fr: croisière
  it: crociera, crociere
  nl: cruise
  pl: rejs wycieczkowcem
  pt: cruzeiro
  ro: croazieră
  see: cruise ship, ship, cargo ship, ship traffic

barge:
  de: Binnenschiff, Lastkahn
  en: barge, inland vessel
  es: barcaza, gabarra
  fr: péniche
  it: chiatta
  nl: binnenschip, binnenvaartschip, binnenschepen
  pl: barka
  see: inland waterway, inland shipping, canal lock
  broader: ship

motorboat:
  bg: моторница
  cs: motorový člun
  da: motorbåd
  de: Motorboot
  en: motorboat, speedboat
  es: lancha motora
  et: mootorpaat
  fi: moottorivene
  fr: bateau à moteur
  hr: gliser
  hu: motorcsónak
  it: motoscafo
  lv: motorlaiva
  nl: motorboot
  pl: motorówka
  sk: motorový čln
  sl: motorni čoln
  sv: motorbåt
  see: boat, yacht, boat hire, boat licence
  broader: boat

recreational boating:
  de: Sportschifffahrt, Sportboot
  en: recreational boating, pleasure craft
  es: náutica de recreo, embarcación de recreo
  fr: navigation de plaisance, bateau de plaisance
  it: nautica da diporto, diporto
  nl: pleziervaart, recreatievaart, pleziervaartuig
  pl: żegluga rekreacyjna
  see: boat, marina

water bus:
  de: Wasserbus
  en: water bus
  es: autobús acuático
  fr: navette fluviale
  it: vaporetto
  nl: waterbus
  pl: tramwaj wodny
  see: ferry, water taxi
  broader: ferry

water taxi:
  de: Wassertaxi
  en: water taxi
  es: taxi acuático
  fr: bateau-taxi
  it: taxi acqueo
  nl: watertaxi
  pl: taksówka wodna
  see: water bus

boat licence:
  de: Bootsführerschein, Sportbootführerschein
  en: boat licence
  es: título náutico
  fr: permis bateau, permis plaisance
  it: patente nautica
  nl: vaarbewijs
  pl: patent żeglarski
  pt: carta de marinheiro
  ro: permis ambarcațiune
  see: boat, yacht, motorboat, boat hire

ship register:
  de: Schiffsregister
  en: ship register
  es: registro de buques
  fr: registre des navires
  it: registro navale
  nl: scheepsregister
  pl: rejestr statków
  see: ship, merchant fleet

merchant fleet:
  de: Handelsflotte
  en: merchant fleet
  es: flota mercante
  fr: flotte de commerce
  it: flotta mercantile
  nl: koopvaardijvloot
  pl: flota handlowa
  see: ship register
  broader: ship

ship traffic:
  de: Schiffsverkehr, Schiffsbewegungen
  en: ship traffic, vessel traffic
  es: tráfico marítimo, tráfico de buques
  fi: laivaliikenne, laivaliikenteen
  fr: trafic maritime
  it: traffico marittimo, traffico navale
  nl: scheepsverkeer, scheepvaartverkeer, scheepsbewegingen
  pl: ruch statków
  see: maritime transport, port call, ship, cargo ship, cruise, cruise ship, shipping lane
  broader: maritime transport

shipping company:
  de: Reederei
  el: ναυτιλιακή εταιρεία
  en: shipping company, shipowner
  es: naviera, armador
  et: laevafirma
  fr: armateur, compagnie maritime
  it: armatore, compagnia di navigazione
  nl: rederij
  pl: armator
  see: maritime transport, seafarer
  broader: transport company

inland port:
  de: Binnenhafen
  en: inland port, river port
  es: puerto fluvial
  fr: port fluvial
  it: porto fluviale
  nl: binnenhaven
  pl: port rzeczny, port śródlądowy
  see: seaport

port area:
  de: Hafengebiet
  en: port area, harbour area
  es: zona portuaria
  fr: zone portuaire
  it: area portuale
  nl: havengebied
  pl: teren portowy
  see: seaport, industrial estate

port authority:
  de: Hafenbehörde
  en: port authority
  es: autoridad portuaria
  fr: autorité portuaire
  it: autorità portuale
  nl: havenbedrijf, havenbedrijven
  pl: zarząd portu
  pt: administração portuária
  see: seaport, harbour master

harbour master:
  de: Hafenmeister
  el: λιμεναρχείο
  en: harbour master
  es: capitanía marítima
  fr: capitainerie
  it: capitaneria di porto
  nl: havenmeester
  pl: kapitanat portu
  see: port authority

port dues:
  de: Hafengebühr, Liegegeld
  en: port dues, harbour dues
  es: tasas portuarias
  fr: droits de port
  it: tasse portuali
  nl: havengeld, liggeld
  pl: opłaty portowe
  broader: fee

pilotage:
  de: Lotse, Lotsenwesen
  en: pilotage, maritime pilot
  es: practicaje
  fr: pilotage maritime
  it: pilotaggio
  nl: loodswezen, beloodsing
  pl: pilotaż morski

buoy:
  da: bøje
  de: Boje
  en: buoy, navigation buoy
  es: boya, baliza
  fr: bouée, balisage maritime
  it: boa, boe
  nl: boei, betonning
  pl: boja, pława
  pt: boia
  see: nautical chart, lighthouse

dry dock:
  de: Trockendock
  en: dry dock
  es: dique seco
  fr: cale sèche, forme de radoub
  it: bacino di carenaggio
  nl: droogdok
  pl: suchy dok
  see: shipbuilding, shipyard

harbour crane:
  de: Hafenkran, Containerbrücke
  en: harbour crane, port crane
  es: grúa portuaria
  fr: grue portuaire
  it: gru portuale
  nl: havenkraan, havenkranen
  pl: dźwig portowy
  broader: crane

ship draught:
  de: Tiefgang
  en: ship draught, vessel draft
  es: calado
  fr: tirant d'eau
  it: pescaggio
  nl: diepgang
  pl: zanurzenie statku

air traffic:
  de: Flugverkehr, Luftverkehr, Flugbewegungen
  en: air traffic, aircraft movements
  es: tráfico aéreo
  fr: trafic aérien
  it: traffico aereo, movimenti aerei
  nl: vliegverkeer, luchtverkeer, vliegbewegingen
  pl: ruch lotniczy, operacje lotnicze
  see: aviation, flight, aircraft landing
  broader: aviation

air passenger:
  de: Fluggast, Fluggäste, Flugpassagiere
  en: air passenger
  es: pasajeros aéreos
  fr: passagers aériens
  it: passeggeri aerei
  nl: luchtvaartpassagiers, luchtreizigers
  pl: pasażerowie lotnisk
  see: airport, passenger
  broader: passenger

airfield:
  de: Flugplatz, Flugplätze, Landeplatz
  en: airfield, aerodrome, airstrip
  es: aeródromo
  fr: aérodrome
  it: aerodromo, aviosuperficie
  nl: vliegveld
  pl: lotnisko sportowe
  see: airport

flight path:
  de: Flugroute, Einflugschneise
  en: flight path, air route
  es: ruta aérea
  fr: couloir aérien
  it: rotta aerea
  nl: vliegroute, aanvliegroute
  pl: trasa lotu, korytarz powietrzny
  see: airspace

no-fly zone:
  de: Flugverbotszone, Flugbeschränkungsgebiet
  en: no-fly zone
  es: zona de exclusión aérea
  fr: zone interdite de survol
  it: divieto di sorvolo
  nl: vliegverbod, no-flyzone
  pl: strefa zakazu lotów
  see: airspace
  broader: airspace

aircraft landing:
  de: Landung
  en: landings, aircraft landing
  es: aterrizaje
  fr: atterrissage
  it: atterraggio
  nl: landingen
  pl: lądowanie
  see: air traffic, take-off
  see de: Starts und Landungen
  see en: take-off and landing
  broader: air traffic

take-off:
  de: Flugzeugstart
  en: take-off
  es: despegue
  fr: décollage
  it: decollo
  nl: opstijgen
  pl: start samolotu
  see: aircraft landing
  broader: air traffic

picnic table:
  de: Picknicktisch, Picknickbank
  en: picnic table
  es: mesa de picnic
  fr: table de pique-nique
  it: tavolo da picnic
  nl: picknicktafel, picknickbank
  pl: stół piknikowy
  see: bench, picnic area
  broader: street furniture

dog waste bin:
  de: Hundekotstation
  en: dog waste bin
  es: sanecan
  fr: poubelle canine
  it: cestini per deiezioni canine
  nl: hondenpoepbak
  pl: kosze na psie odchody
  see: litter bin, dog waste bags, dog toilet
  broader: litter bin

dog toilet:
  de: Hundetoilette
  en: dog toilet
  es: sanitario canino
  fr: canisette
  it: wc per cani
  nl: hondentoilet
  pl: toaleta dla psów
  see: dog waste bin, dog waste bags

letter box:
  da: postkasse
  de: Briefkasten
  en: letter box, postbox, mailbox
  es: buzón
  fi: postilaatikko
  fr: boîte aux lettres
  hu: postaláda
  it: cassetta postale, buca delle lettere
  nl: brievenbus
  pl: skrzynka pocztowa
  sv: brevlåda
  see: postal service, post office, postman, postage stamp

parcel shop:
  da: pakkeshop
  de: Paketshop
  en: parcel shop, parcel pick-up point
  es: punto de recogida de paquetes
  fr: point relais
  it: punto di ritiro pacchi
  nl: pakketpunt
  pl: punkt odbioru paczek
  sv: paketombud
  see: parcel locker, parcel, courier

boom barrier:
  de: Schranke
  en: boom barrier, barrier
  es: barrera
  fr: barrière
  it: sbarra
  nl: slagboom, slagbomen
  pl: szlaban
  see: bollard, crowd barrier

crowd barrier:
  de: Absperrung, Absperrgitter
  en: crowd barrier
  es: valla de contención
  fr: barrière Vauban
  it: transenna
  nl: dranghek
  pl: barierka
  see: boom barrier

retractable bollard:
  de: Senkpoller
  en: retractable bollard, rising bollard
  es: pilona, bolardo retráctil
  fr: borne escamotable
  it: dissuasore mobile
  nl: verzinkbare paal, beweegbare paal
  pl: słupek automatyczny
  see: bollard
  broader: bollard

pole:
  de: ?Mast, Pfosten
  en: pole, mast
  es: poste, mástil
  fr: poteau, mât
  it: palo, pali
  nl: paal, palen, mast
  pl: słup, maszt

ramp:
  bg: рампа
  de: Rampe
  el: ράμπα
  en: ramp
  es: rampa
  et: kaldtee
  fi: luiska
  fr: rampe
  ga: rampa
  hr: rampa
  hu: rámpa
  it: rampa
  lt: pandusas
  lv: panduss
  mt: rampa
  nl: hellingbaan
  pl: rampa, pochylnia
  ro: ?rampă
  see: accessibility, wheelchair user, wheelchair, reduced mobility

pergola:
  de: Pergola
  en: pergola
  es: pérgola
  fr: pergola, tonnelle
  it: pergolato
  nl: pergola
  pl: pergola
  see: gazebo

gazebo:
  de: Gartenpavillon
  en: gazebo
  es: cenador
  fr: gloriette
  it: gazebo
  nl: prieel
  pl: altanka
  see: pergola

canopy shelter:
  de: Überdachung, Unterstand, Vordach
  en: canopy shelter
  es: cubierta de protección
  fr: auvent, préau
  nl: luifel, afdak, overkapping
  pl: wiata, zadaszenie
  see: awning

awning:
  de: Markise
  en: awning
  es: toldo
  fr: store banne
  it: tenda da sole
  nl: zonneluifel
  pl: markiza
  see: canopy shelter

water pump:
  de: Wasserpumpe, Handpumpe, Schwengelpumpe
  en: water pump, hand pump
  es: bomba de agua
  fr: pompe à eau
  it: pompa dell'acqua
  nl: waterpomp
  pl: pompa wodna

misting point:
  de: Sprühnebel, Nebeldusche
  en: misting point, mist sprayer
  es: nebulizador de agua
  fr: brumisateur
  it: nebulizzatore d'acqua
  nl: vernevelaar
  pl: kurtyna wodna

accessible toilet:
  de: Behindertentoilette, barrierefreie Toilette
  en: accessible toilet, disabled toilet
  es: aseo adaptado, aseo accesible
  fr: toilettes PMR
  it: bagno per disabili
  nl: invalidentoilet, aangepast toilet
  pl: toaleta dla niepełnosprawnych
  see: public toilet
  broader: public toilet

outdoor advertising:
  de: Außenwerbung, Werbeanlage
  en: outdoor advertising
  es: publicidad exterior
  fr: publicité extérieure
  it: pubblicità esterna, mezzi pubblicitari
  nl: buitenreclame
  pl: reklama zewnętrzna, nośniki reklamowe
  see: billboard
  see es: mupi, mupis
  broader: advertising

light fixture:
  bg: осветително тяло
  cs: svítidlo
  de: Leuchte, Lampe, Leuchten
  el: φωτιστικά
  en: light fixture, luminaire, lamp
  es: luminaria, lámpara, luminarias
  fi: valaisin, valaisimet
  fr: luminaire, lampe, point lumineux, luminaires
  hr: svjetiljka
  it: lampada, corpo illuminante, corpi illuminanti
  lt: šviestuvai
  lv: gaismekļi
  nl: armatuur, armaturen, lamp, lichtpunt
  pl: oprawa oświetleniowa, lampa
  pt: luminária
  ro: corpuri de iluminat
  sk: svietidlo
  sl: svetilka
  see: lamp post, street lighting, lighting, light bulb
  broader: lighting

gas lamp:
  de: Gaslaterne, Gasbeleuchtung
  en: gas lamp, gas lighting
  es: farol de gas
  fr: bec de gaz
  it: lampione a gas
  nl: gaslantaarn
  pl: latarnia gazowa
  see: lamp post
  broader: street lighting

floodlight:
  de: Scheinwerfer
  en: floodlight, floodlighting
  es: proyector de luz
  fr: projecteur d'éclairage
  it: torre faro
  nl: schijnwerper
  pl: naświetlacz
  see: lighting
  broader: lighting

LED lighting:
  bg: ?LED
  cs: ?LED
  da: ?LED
  de: LED, LED-Beleuchtung
  el: ?LED
  en: LED lighting, LED
  es: LED
  et: ?LED
  fi: ?LED
  fr: LED
  ga: ?LED
  hr: ?LED
  hu: ?LED
  it: LED, illuminazione LED
  lt: ?LED
  lv: ?LED
  mt: ?LED
  nl: ledverlichting, ?led
  pl: LED
  pt: ?LED
  ro: ?LED
  sk: ?LED
  sl: ?LED
  see: lighting
  broader: lighting

public utilities:
  de: Stadtwerke, Versorgungsunternehmen
  en: public utilities, utilities, utility company
  es: empresa de suministros
  fr: services en réseau
  it: servizi di pubblica utilità, multiutility
  nl: nutsvoorzieningen, nutsbedrijf
  pl: przedsiębiorstwo komunalne
  ro: ?utilități
  sl: komunalne storitve
  see: energy company

pipeline:
  de: Rohrleitung, Pipeline
  en: pipeline
  es: tubería, conducción de fluidos
  fr: canalisation, pipeline
  it: condotta, tubazione, conduttura
  nl: pijpleiding, buisleiding, ?leiding
  pl: rurociąg
  see: pipe

pipe:
  de: Rohr
  en: pipe
  es: tubo, tuberías
  fr: tuyau
  it: tubo, tubature
  nl: buis
  pl: rura
  see: pipeline, utility network

gas pipeline:
  bg: газопровод
  cs: plynovod
  da: gasledning
  de: Gasleitung, Gaspipeline, Erdgasleitung
  el: αγωγός αερίου, αγωγός φυσικού αερίου
  en: gas pipeline, gas main
  es: gasoducto
  et: gaasitoru
  fi: kaasuputki
  fr: gazoduc, canalisation de gaz
  ga: píblíne gáis
  hr: plinovod
  hu: gázvezeték
  it: gasdotto, metanodotto
  lt: dujotiekis
  lv: gāzesvads
  mt: pipeline tal-gass
  nl: gasleiding, aardgasleiding
  pl: gazociąg
  pt: gasoduto
  ro: conductă de gaz
  sk: plynovod
  sl: plinovod
  sv: gasledning
  see: gas network, gas storage
  broader: pipeline

oil pipeline:
  cs: ropovod
  de: Ölpipeline, Erdölleitung
  en: oil pipeline
  es: oleoducto
  fr: oléoduc
  it: oleodotto
  nl: oliepijpleiding
  pl: ropociąg
  sk: ropovod
  see: pipeline, oil
  broader: pipeline

cable:
  de: Kabel
  en: cable
  es: cable
  fr: câble
  it: cavo, cavi
  nl: kabel
  pl: kabel, kable
  see: electric cable

valve:
  de: Ventil, Absperrschieber
  en: valve
  es: válvula
  fr: vanne
  it: valvola
  nl: afsluiter
  pl: zawór, zasuwa

service connection:
  de: Hausanschluss
  en: service connection
  es: acometida, punto de suministro
  fr: raccordement, branchement
  it: allacciamento, allaccio
  nl: huisaansluiting
  pl: przyłącze
  see: gas connection, electrical installation, grid connection
  see de: Stromanschlüsse

gas connection:
  de: Gasanschlüsse
  en: gas connection
  es: acometida de gas
  et: gaasiühendus
  fr: raccordement au gaz
  it: allaccio gas
  nl: gasaansluiting
  pl: przyłącze gazowe
  ro: racordare gaze
  see: service connection, gas network
  broader: service connection

pylon:
  da: højspændingsmast, elmaster
  de: Strommast, Hochspannungsmast
  el: πυλώνες ΔΕΗ
  en: pylon, electricity pylon, transmission tower
  es: torre eléctrica, torre de alta tensión
  fr: pylône électrique
  it: traliccio
  nl: hoogspanningsmast
  pl: słup wysokiego napięcia
  see: power line, substation, transformer, high voltage, transformer station

high voltage:
  bg: високо напрежение
  da: højspænding
  de: Hochspannung
  en: high voltage
  es: alta tensión
  et: kõrgepinge
  fr: haute tension, HTB
  hr: visoki napon
  hu: nagyfeszültség
  it: alta tensione
  lt: aukšta įtampa
  nl: hoogspanning
  pl: wysokie napięcie
  pt: alta tensão
  ro: înaltă tensiune
  sk: vysoké napätie
  see: power line, substation, transformer, transformer station, pylon, transmission grid
  broader: electricity grid
  see de: Höchstspannung

medium voltage:
  de: Mittelspannung
  en: medium voltage
  es: media tensión
  fr: moyenne tension, HTA
  it: media tensione
  nl: middenspanning
  pl: średnie napięcie
  see: electricity grid
  broader: electricity grid

low voltage:
  de: Niederspannung
  en: low voltage
  es: baja tensión
  fr: basse tension
  it: bassa tensione
  nl: laagspanning
  pl: niskie napięcie
  see: electricity grid, distribution grid
  broader: electricity grid

grid operator:
  da: netselskab
  de: Netzbetreiber
  en: grid operator, network operator
  es: gestor de la red
  fi: verkkoyhtiö, sähköverkkoyhtiö
  fr: gestionnaire de réseau
  it: gestore di rete
  nl: netbeheerder, netwerkbedrijf
  pl: operator sieci, operator sieci energetycznej
  sv: nätägare, elnätsbolag, elnätsföretag
  see: electricity grid, distribution system operator, transmission grid, distribution grid
  broader: energy company

distribution system operator:
  de: Verteilnetzbetreiber
  en: distribution system operator, DSO
  es: distribuidora eléctrica
  fr: gestionnaire de réseau de distribution
  it: distributore di energia
  nl: distributienetbeheerder
  pl: operator systemu dystrybucyjnego
  see: grid operator
  broader: grid operator

grid losses:
  de: Netzverluste
  en: grid losses
  es: pérdidas de red
  fr: pertes réseau
  it: perdite di rete
  nl: netverlies, netverliezen
  pl: straty sieciowe
  see: electricity grid

grid feed-in:
  cs: přetoky do sítě
  de: Einspeisung, Stromeinspeisung
  en: grid feed-in, feed-in
  es: energía vertida
  fr: injection réseau
  hu: visszatáplálás
  it: energia immessa
  nl: teruglevering, invoeding, terugleveren
  pl: energia wprowadzona do sieci
  see: electricity generation, self-consumption, prosumer, net metering, balcony solar, feed-in tariff

feed-in tariff:
  de: Einspeisevergütung
  en: feed-in tariff
  es: prima a las renovables
  fi: syöttötariffi
  fr: tarif d'achat, obligation d'achat
  ga: taraif fothaithe
  it: conto energia, tariffa incentivante
  mt: feed-in tariff
  nl: terugleververgoeding
  pl: taryfa gwarantowana
  see: self-consumption, prosumer, grid feed-in, net metering, balcony solar
  broader: renewable support scheme

installed capacity:
  de: installierte Leistung, Nennleistung
  en: installed capacity, rated power
  es: potencia instalada
  fr: puissance installée
  it: potenza installata
  nl: opgesteld vermogen, geïnstalleerd vermogen
  pl: moc zainstalowana
  see: power plant, electricity generation

peak load:
  de: Spitzenlast, Höchstlast
  en: peak load, peak demand
  es: punta de demanda
  fr: pointe de consommation
  it: picco di domanda
  nl: piekbelasting, piekvraag
  pl: obciążenie szczytowe
  see: electricity consumption
  broader: electricity consumption

load profile:
  de: Lastgang, Lastprofil
  en: load profile, load curve
  es: curva de carga
  fr: courbe de charge
  it: curva di carico
  nl: verbruiksprofiel, belastingprofiel
  pl: profil obciążenia
  see: electricity consumption, kilowatt-hour, energy saving
  broader: electricity consumption

kilowatt-hour:
  da: kWh
  de: Kilowattstunde, kWh
  el: κιλοβατώρες, kWh
  en: kilowatt-hour, kWh
  es: kilovatio hora, kWh
  et: kilovatt-tund
  fi: kWh
  fr: kilowattheure, kWh
  hu: kWh
  it: chilowattora, kWh
  lt: kilovatvalandės, kWh, kilovatvalandžių
  lv: kilovatstundas, kWh
  nl: kilowattuur, kWh
  pl: kilowatogodzina, kWh
  pt: kWh
  ro: kWh
  sv: kWh
  general: true
  see: megawatt-hour, electricity consumption, energy saving, load profile

megawatt-hour:
  de: Megawattstunde, MWh
  en: megawatt-hour, MWh
  es: megavatio hora, MWh
  fr: mégawattheure, MWh
  it: megawattora, MWh
  nl: megawattuur, MWh
  pl: megawatogodzina, MWh
  see: kilowatt-hour

meter reading:
  da: måleraflæsning, målerstand
  de: Zählerstand, Zählerstände, Ablesung
  en: meter reading
  es: lectura de contador
  fi: mittarilukema
  fr: relevé de compteur
  hu: óraállás, mérőállás
  it: lettura contatore, autolettura
  lv: skaitītāja rādījumi
  mt: qari tal-miter
  nl: meterstand
  pl: odczyt licznika
  ro: citire contor
  sv: mätarställning, mätaravläsning
  see: smart meter, electricity meter, water meter

electricity meter:
  bg: електромер
  cs: elektroměr
  da: elmåler, strømmåler
  de: Stromzähler
  el: μετρητής ρεύματος, ρολόι ρεύματος
  en: electricity meter
  es: contador de luz, contador eléctrico
  et: elektriarvesti, elektrimõõtja
  fi: sähkömittari
  fr: compteur électrique, compteur d'électricité
  ga: méadar leictreachais
  hr: brojilo struje, električno brojilo
  hu: villanyóra, villanymérő
  it: contatore elettrico, contatore luce
  lt: elektros skaitiklis
  lv: elektrības skaitītājs
  mt: miter tad-dawl
  nl: elektriciteitsmeter, stroommeter
  pl: licznik prądu, licznik energii
  pt: contador de eletricidade, contador da luz
  ro: contor electric, contor de curent
  sk: elektromer
  sl: števec električne energije, števec elektrike, električni števec
  sv: elmätare
  see: smart meter, meter reading

gas meter:
  bg: газомер
  cs: plynoměr
  de: Gaszähler
  en: gas meter
  es: contador de gas
  fi: kaasumittari
  fr: compteur de gaz
  hr: plinsko brojilo, plinomjer
  hu: gázóra, gázórák
  it: contatore gas
  nl: gasmeter
  pl: gazomierz, licznik gazu
  pt: contador de gás
  ro: contor de gaz
  sk: plynomer
  sl: plinomer, števec plina
  see: gas consumption

prepayment meter:
  de: Vorkassezähler
  en: prepayment meter
  es: contador de prepago
  fr: compteur à budget
  it: contatore prepagato
  nl: budgetmeter
  pl: licznik przedpłatowy
  see: energy poverty

energy bill:
  de: Energierechnung
  en: energy bill, utility bill
  es: factura energética, gasto energético
  fr: facture d'énergie
  it: bolletta, bollette luce e gas
  nl: energierekening, energiefactuur
  pl: rachunki za energię
  ro: factura la energie
  see: energy price, electricity bill, gas bill, energy tariff, electricity supplier, energy supplier
  broader: household bills

electricity bill:
  bg: сметка за ток
  cs: vyúčtování elektřiny, faktura za elektřinu
  da: elregning
  de: Stromrechnung
  el: λογαριασμός ρεύματος
  en: electricity bill
  es: factura de la luz
  et: elektriarve
  fi: sähkölasku
  fr: facture d'électricité
  ga: bille leictreachais, billí leictreachais
  hr: račun za struju
  hu: villanyszámla
  it: bolletta della luce, bolletta luce
  lt: elektros sąskaita
  lv: elektrības rēķins
  mt: kont tad-dawl
  nl: elektriciteitsrekening
  pl: rachunek za prąd, rachunki za prąd
  pt: fatura da luz, conta da luz, fatura de eletricidade
  ro: factură la curent, factură electrică
  sk: vyúčtovanie elektriny
  sl: račun za elektriko, položnica za elektriko
  sv: elräkning
  see: energy bill, energy tariff, electricity supplier, energy supplier
  broader: energy bill

gas bill:
  de: Gasrechnung
  en: gas bill
  es: factura del gas
  fr: facture de gaz
  hu: gázszámla
  it: bolletta del gas
  nl: gasrekening
  pl: rachunki za gaz
  see: energy bill
  broader: energy bill

energy supplier:
  cs: dodavatel energie
  de: Energielieferant
  en: energy supplier
  es: comercializadora
  fr: fournisseur d'énergie
  ga: soláthraí fuinnimh
  hu: energiaszolgáltató
  it: fornitore di energia
  nl: energieleverancier
  pl: sprzedawca energii
  pt: comercializador de energia
  ro: furnizor de energie
  sk: dodávateľ energie
  see: energy company, electricity supplier, gas supplier, energy tariff, electricity bill, energy bill
  broader: energy company

electricity supplier:
  bg: доставчик на ток
  cs: dodavatel elektřiny
  da: elselskab, elleverandør
  de: Stromanbieter, Stromversorger
  el: πάροχος ρεύματος
  en: electricity supplier
  es: comercializadora de electricidad, compañía de luz
  et: elektrimüüja
  fi: sähkönmyyjä
  fr: fournisseur d'électricité
  ga: soláthróir leictreachais
  hr: opskrbljivač električnom energijom
  hu: áramszolgáltató
  it: fornitore di elettricità
  lt: elektros tiekėjai
  lv: elektroenerģijas tirgotājs
  nl: stroomleverancier
  pl: dostawca prądu
  sk: dodávateľ elektriny
  sl: dobavitelj elektrike
  sv: elhandelsbolag, elleverantör, elhandlare
  see: energy supplier, energy tariff, electricity bill, energy bill
  broader: energy supplier

gas supplier:
  da: gasselskab
  de: Gasanbieter
  en: gas supplier
  es: comercializadora de gas
  fr: fournisseur de gaz
  hu: gázszolgáltató
  it: fornitore di gas
  nl: gasleverancier
  pl: dostawca gazu
  sv: gasleverantör
  see: energy supplier, natural gas, gas supply, liquefied natural gas
  broader: energy supplier

gas price:
  bg: цена на газа
  cs: cena plynu
  da: gaspris
  de: Gaspreis, Erdgaspreis
  el: τιμή φυσικού αερίου
  en: gas price
  es: precio del gas
  et: gaasihind, gaasi hind, gaasihinna, gaasihindu
  fi: kaasun hinta
  fr: prix du gaz
  ga: praghas gáis, praghsanna gáis
  hr: cijena plina
  hu: gázár
  it: prezzo del gas
  lt: dujų kaina
  lv: gāzes cena
  mt: prezz tal-gass
  nl: gasprijs, gasprijzen, aardgasprijs
  pl: cena gazu
  pt: preço do gás
  ro: prețul gazelor
  sk: cena plynu
  sl: cena plina
  sv: gaspris
  see: energy price, heating costs
  broader: energy price

oil price:
  da: oliepris
  de: Ölpreis, Rohölpreis
  el: τιμή πετρελαίου
  en: oil price
  es: precio del petróleo
  fi: öljyn hinta
  fr: prix du pétrole, cours du pétrole
  hr: cijena nafte
  hu: olajár
  it: prezzo del petrolio
  nl: olieprijs, olieprijzen
  pl: cena ropy
  pt: preço do petróleo
  ro: preț petrol
  sv: oljepris
  see: oil, commodity price, fuel price, petroleum products, diesel, heating oil, oil tank, fuel oil
  broader: energy price

heating costs:
  da: varmepris, varmeregning
  de: Heizkosten
  en: heating costs, heating bill
  es: gastos de calefacción
  et: kütmiskulud, soojuse hind
  fi: lämmityskustannukset, kaukolämmön hinta
  fr: frais de chauffage
  it: spese di riscaldamento
  lt: šilumos kaina
  lv: siltumenerģijas cena
  nl: stookkosten, verwarmingskosten
  pl: koszty ogrzewania
  sk: cena tepla
  sv: uppvärmningskostnad, värmekostnad
  see: energy price, gas price, heating cost billing
  broader: household bills

energy source:
  da: energikilde
  de: Energieträger, Energiequelle
  en: energy source, energy carrier
  es: fuente de energía
  fi: energialähde, energialähteen
  fr: source d'énergie
  hu: energiaforrás
  it: fonte energetica, vettore energetico
  nl: energiebron, energiedrager
  pl: nośnik energii, źródło energii
  sv: energikälla
  see: energy, energy supply

energy mix:
  bg: енергиен микс
  cs: energetický mix
  de: Energiemix
  el: ενεργειακό μείγμα
  en: energy mix
  es: mix energético
  fr: mix énergétique
  hu: energiamix
  it: mix energetico
  nl: energiemix, brandstofmix
  pl: miks energetyczny
  pt: mix energético
  ro: mix energetic
  sk: energetický mix
  see: electricity generation, electricity mix

electricity mix:
  de: Strommix
  en: electricity mix
  es: mix eléctrico
  fr: mix électrique
  it: mix elettrico
  nl: stroommix
  pl: miks elektroenergetyczny
  sv: elmix
  see: energy mix, electricity generation
  broader: energy mix

energy production:
  de: Energieerzeugung, Energieproduktion
  en: energy production, energy generation
  es: producción de energía
  fr: production d'énergie
  it: produzione di energia
  nl: energieproductie, energieopwekking
  pl: produkcja energii
  see: electricity generation

energy saving:
  bg: енергоспестяване, пестене на енергия, пестене на ток
  cs: úspory energie, šetření energií
  da: spare strøm, energibesparelse, spare på energien
  de: Energieeinsparung, Energiesparen, Strom sparen, Energie sparen
  el: εξοικονόμηση ενέργειας, εξοικονομώ ενέργεια
  en: energy saving, energy savings, save energy
  es: ahorro energético, ahorrar energía
  et: energiasääst, energia säästmine, energia kokkuhoid
  fi: energiansäästö, säästää energiaa, sähkön säästö
  fr: économies d'énergie, économiser l'énergie
  ga: coigilt fuinnimh, fuinneamh a shábháil
  hr: ušteda energije, štednja energije, štedjeti energiju
  hu: energiamegtakarítás, energiát spórolni
  it: risparmio energetico, risparmiare energia
  lt: energijos taupymas, taupyti energiją
  lv: enerģijas taupīšana, taupīt enerģiju, elektrības taupīšana
  mt: iffrankar tal-enerġija, tfaddal l-enerġija
  nl: energiebesparing, stroom besparen, energie besparen
  pl: oszczędność energii, oszczędzanie energii, oszczędzanie prądu
  pt: poupança de energia, poupar energia, economia de energia
  ro: economie de energie, economisire energie
  sk: úspora energie, šetrenie energiou
  sl: varčevanje z energijo
  sv: spara el, energibesparing, spara energi, energisparande
  see: energy efficiency, electricity consumption, kilowatt-hour, load profile
  broader: energy efficiency

energy renovation:
  de: energetische Sanierung
  el: ενεργειακή αναβάθμιση
  en: energy renovation, retrofit
  es: rehabilitación energética, rehabilitación térmica
  et: energiatõhus renoveerimine
  fi: energiaremontti
  fr: rénovation énergétique, rénovation thermique
  ga: iarfheistiú fuinnimh
  hr: energetska obnova
  hu: energetikai korszerűsítés
  it: riqualificazione energetica, efficientamento energetico
  lt: energinis atnaujinimas
  nl: energierenovatie, energetische renovatie
  pl: termomodernizacja
  pt: reabilitação energética
  ro: reabilitare termică
  sl: energetska prenova, energetska sanacija
  sv: energirenovering
  see: insulation
  broader: renovation

energy dependence:
  de: Energieabhängigkeit
  en: energy dependence
  es: dependencia energética
  fr: dépendance énergétique
  it: dipendenza energetica
  nl: energieafhankelijkheid
  pl: zależność energetyczna
  see: energy security, energy imports

energy imports:
  de: Energieimporte
  en: energy imports
  es: importaciones de energía
  fr: importations d'énergie
  it: importazioni di energia
  nl: energie-invoer
  pl: import energii
  see: energy dependence
  broader: imports

fuel:
  bg: гориво
  cs: pohonné hmoty
  de: Kraftstoff, Treibstoff, Brennstoff, Sprit
  en: fuel, motor fuel
  es: combustible, carburante
  fi: polttoaineet
  fr: carburant, combustible
  hr: gorivo
  it: carburante, combustibile
  lt: degalai
  lv: degviela
  mt: fuel
  nl: brandstof, brandstoffen
  pl: paliwo, paliw
  sk: pohonné hmoty
  sl: gorivo
  see: fuel price, petrol station, petrol, petrol price, diesel price, fuel type

petrol:
  da: benzin
  de: Benzin, Ottokraftstoff
  el: βενζίνη
  en: petrol, gasoline
  es: gasolina
  et: bensiin
  fi: bensa
  fr: ?essence, sans plomb
  ga: peitreal
  hu: benzin
  it: benzina
  lt: benzinas
  lv: benzīns
  mt: petrol
  nl: benzine
  pl: benzyna
  sv: bensin
  see: fuel, petrol station, fuel price, petrol price, diesel price
  broader: fuel

diesel:
  cs: nafta
  da: diesel
  de: Diesel, Dieselkraftstoff
  en: diesel
  es: diésel, gasóleo, gasoil
  fr: gazole, diesel
  ga: díosal
  it: gasolio, diesel
  lt: dyzelinas
  lv: dīzeļdegviela
  mt: diżil, diesel
  nl: diesel
  pl: olej napędowy, diesel
  pt: gasóleo
  sk: nafta
  sv: diesel
  see: fuel, oil, petrol station, fuel price, petroleum products, heating oil, oil price, oil tank
  broader: fuel

heating oil:
  da: fyringsolie
  de: Heizöl
  el: πετρέλαιο θέρμανσης
  en: heating oil
  es: gasóleo de calefacción
  et: kütteõli
  fi: lämmitysöljy
  fr: fioul, mazout
  ga: ola téimh
  hr: lož ulje
  hu: fűtőolaj, háztartási tüzelőolaj
  it: gasolio da riscaldamento
  nl: stookolie, huisbrandolie, mazout
  pl: olej opałowy
  pt: gasóleo de aquecimento
  ro: motorină de încălzire
  sl: kurilno olje
  sv: eldningsolja
  see: oil, fuel oil, petroleum products, diesel, oil price, oil tank
  broader: petroleum products

fuel oil:
  de: Schweröl
  en: fuel oil
  es: fuelóleo
  fi: polttoöljy
  fr: fioul lourd
  it: olio combustibile
  lt: mazutas
  lv: mazuts
  nl: zware stookolie
  pl: mazut
  ro: păcură
  see: heating oil, oil, petroleum products, diesel, oil price, oil tank
  broader: petroleum products

petroleum products:
  cs: ropné produkty
  de: Mineralölprodukte, Mineralöl
  el: πετρελαϊκά προϊόντα, πετρελαιοειδή
  en: petroleum products, oil products
  es: productos petrolíferos
  fr: produits pétroliers
  it: prodotti petroliferi, oli minerali
  lt: naftos produktai
  lv: naftas produkti
  nl: aardolieproducten
  pl: produkty naftowe
  sk: ropné produkty
  see: oil, diesel, heating oil, oil price, oil tank, fuel oil
  broader: oil

liquefied natural gas:
  da: LNG
  de: LNG, Flüssigerdgas
  el: LNG
  en: liquefied natural gas, LNG
  es: GNL, gas natural licuado
  et: LNG
  fi: LNG
  fr: GNL, gaz naturel liquéfié
  hu: LNG
  it: GNL, gas naturale liquefatto
  lt: SGD
  lv: LNG
  mt: LNG
  nl: LNG, vloeibaar aardgas
  pl: LNG, skroplony gaz ziemny
  pt: GNL
  sv: LNG
  see: natural gas, gas supply, gas supplier
  broader: natural gas

compressed natural gas:
  de: CNG
  en: compressed natural gas, CNG
  es: GNC, gas natural comprimido
  fr: GNV
  it: metano per autotrazione
  nl: CNG
  pl: CNG
  see: natural gas
  see de: Erdgastankstelle
  broader: natural gas

coal:
  bg: въглища, въглищен
  cs: uhlí, uhelný
  da: kul
  de: Kohle
  el: άνθρακας, κάρβουνο
  en: coal
  es: carbón
  et: süsi
  fr: charbon
  ga: gual
  hr: ugljen
  hu: szén
  it: carbone
  lt: anglis
  lv: ogles
  mt: faħam
  nl: steenkool, kolen
  pl: węgiel, węgla
  pt: carvão
  ro: cărbune
  sk: uhlie, uhoľný
  sl: premog
  sv: ?kol
  see: fossil fuels, hard coal, lignite, peat, solid fuel
  broader: fossil fuels

hard coal:
  de: Steinkohle
  en: hard coal
  es: hulla
  et: kivisüsi
  fi: kivihiili
  fr: houille
  it: carbon fossile
  lt: akmens anglis
  lv: akmeņogles
  pl: węgiel kamienny
  sv: stenkol
  see: coal, fossil fuels, lignite, peat
  broader: coal

lignite:
  cs: uhlí hnědé
  da: brunkul
  de: Braunkohle
  el: λιγνίτης
  en: lignite, brown coal
  es: lignito
  fr: lignite
  hu: lignit
  it: lignite
  nl: bruinkool
  pl: węgiel brunatny
  sv: brunkol
  see: coal, fossil fuels, hard coal, peat
  broader: coal

biogas:
  bg: биогаз
  cs: bioplyn
  da: biogas
  de: Biogas
  el: βιοαέριο
  en: biogas
  es: biogás
  et: biogaas, biogaasi
  fi: biokaasu
  fr: biogaz
  ga: bithghás
  hr: bioplin
  hu: biogáz
  it: biogas
  lt: biodujos
  lv: biogāze
  mt: bijogass
  nl: biogas
  pl: biogaz
  pt: biogás
  ro: biogaz
  sk: bioplyn
  sl: bioplin
  sv: biogas
  see: bioenergy, biogas plant, upgraded biogas, wood pellets, anaerobic digestion
  broader: bioenergy

biogas plant:
  bg: биогаз инсталация
  cs: bioplynka, bioplynová stanice
  de: Biogasanlage
  en: biogas plant
  es: planta de biogás
  fr: méthaniseur, usine de méthanisation, méthanisation
  hr: bioplinsko postrojenje
  it: impianto a biogas
  nl: vergister
  pl: biogazownia
  pt: biodigestor
  ro: stație de biogaz
  sk: bioplynová stanica
  sl: bioplinarna
  see: biogas, bioenergy, upgraded biogas, wood pellets
  broader: biogas

wood pellets:
  bg: пелети
  cs: pelety, peletky
  da: træpiller
  de: Holzpellets, Pellets
  el: πέλετ, πέλλετ
  en: wood pellets, pellets
  es: pellets, pellet
  et: pelletid, pellet
  fi: puupelletti
  fr: granulés de bois
  hr: peleti
  hu: pellet, pelletek
  it: pellet, pellet di legna
  lt: medžio granulės
  lv: kokskaidu granulas
  nl: houtpellets, pellets
  pl: pelet, pellet
  pt: péletes, pellets, pellet, pellets de madeira
  ro: peleți, peleți lemn
  sk: pelety, peletky
  sl: peleti
  sv: träpellets
  see: firewood, bioenergy, biogas, biogas plant, upgraded biogas, wood chips
  broader: bioenergy

gas storage:
  cs: zásobník plynu
  da: gaslagre
  de: Gasspeicher, Erdgasspeicher
  en: gas storage
  es: almacenamiento de gas
  et: gaasihoidla
  fr: stockage de gaz
  hr: skladište plina
  hu: gáztároló
  it: stoccaggio gas
  lt: dujų saugykla
  lv: gāzes krātuve
  nl: gasopslag
  pl: magazyn gazu
  sk: zásobník plynu
  sv: gaslager
  see: gas network, gas pipeline
  broader: energy storage

gas extraction:
  de: Erdgasförderung
  en: gas extraction
  es: extracción de gas
  fr: extraction de gaz
  it: estrazione di gas
  nl: gaswinning
  pl: wydobycie gazu
  see: natural gas, gas field

gas field:
  de: Gasfeld
  en: gas field
  es: yacimiento de gas
  fr: gisement de gaz
  it: giacimento di gas
  nl: gasveld
  pl: złoże gazu
  see: gas extraction

storage tank:
  de: Lagertank
  en: storage tank
  es: tanque de almacenamiento
  fr: cuve
  it: serbatoio di stoccaggio
  nl: opslagtank
  pl: zbiornik magazynowy
  see: oil tank
  see fr: dépôt pétrolier
  see it: deposito carburanti

oil tank:
  da: olietank
  de: Öltank
  en: oil tank, fuel tank
  es: depósito de combustible
  fi: öljysäiliö
  fr: cuve à fioul
  it: serbatoio carburante
  nl: stookolietank, olietank
  pl: zbiornik paliwa
  see: storage tank, oil, petroleum products, diesel, heating oil, oil price, fuel oil
  broader: storage tank

gas-free:
  de: gasfrei
  en: gas-free
  es: sin gas
  fr: sortie du gaz
  it: senza gas
  nl: aardgasvrij, gasloos
  pl: bez gazu
  see: heat planning

wind farm:
  bg: вятърен парк, вятърна централа
  cs: větrný park
  da: vindmøllepark
  de: Windpark
  el: αιολικό πάρκο
  en: wind farm
  es: parque eólico
  et: tuulepark, tuulepargid
  fi: tuulipuisto
  fr: parc éolien
  ga: feirm ghaoithe, feirmeacha gaoithe
  hr: vjetroelektrana, vjetropark
  hu: szélfarm
  it: parco eolico
  lt: vėjo parkas, vėjo jėgainių parkas
  lv: vēja parks, vēja elektrostacijas
  mt: wind farm
  nl: windpark, windmolenpark
  pl: farma wiatrowa
  pt: parque eólico
  ro: parc eolian, centrală eoliană
  sk: veterný park
  sl: vetrni park
  sv: vindkraftspark, vindkraftpark
  see: wind power, wind turbine, windmill
  broader: wind power

solar panel:
  bg: соларни панели, слънчеви панели
  cs: solární panely, fotovoltaické panely, solární panel
  da: solpanel
  de: Solaranlage, Photovoltaikanlage, PV-Anlage, Solarmodul, Solarpanel, Solardächer
  el: ηλιακά πάνελ, φωτοβολταϊκό πάνελ
  en: solar panel, photovoltaic installation, PV system, solar panels, solar module
  es: placas solares, paneles solares, instalación fotovoltaica, paneles fotovoltaicos, instalaciones solares, placa solar, módulo fotovoltaico
  et: päikesepaneelid, päikesepaneel
  fi: aurinkopaneelit, aurinkokenno, aurinkopaneeli
  fr: panneau solaire, installation photovoltaïque, panneaux photovoltaïques, panneaux solaires, module photovoltaïque
  ga: painéil ghréine, painéal gréine, grianphainéil
  hr: solarni paneli, solarne ploče, solarni panel
  hu: napelem modul
  it: impianto fotovoltaico, pannelli solari, pannelli fotovoltaici, pannello solare, modulo fotovoltaico
  lt: saulės baterijos, saulės panelės, saulės modulis, saulės moduliai
  lv: saules paneļi, saules baterijas, saules panelis
  mt: pannelli solari, pannelli fotovoltajċi, PV panels, panel solari
  nl: zonnepanelen, zonnepaneel, PV-installatie, zonnepaneelmodule
  pl: panele fotowoltaiczne, instalacja fotowoltaiczna, panele słoneczne, solary
  pt: painéis solares, painel solar, painéis fotovoltaicos, placas solares, painel fotovoltaico, módulo fotovoltaico
  ro: panouri solare, panou solar, panouri fotovoltaice
  sk: solárne panely, fotovoltické panely, slnečné panely, solárny panel
  sl: sončni paneli, solarni paneli, sončni panel
  sv: solpaneler, solcellsmodul, solpanel
  see: solar power, inverter
  broader: solar power

balcony solar:
  da: altansolceller
  de: Balkonkraftwerk, Steckersolar, Balkonsolar
  en: balcony solar, plug-in solar
  es: kit solar de balcón
  fi: parvekepaneeli
  fr: kit solaire de balcon
  hu: erkélynapelem
  it: fotovoltaico da balcone
  nl: stekkerzonnepaneel
  pl: fotowoltaika balkonowa
  sv: balkongsolceller
  see: solar panel, self-consumption, prosumer, grid feed-in, net metering, feed-in tariff
  broader: solar panel

hydroelectric plant:
  bg: водноелектрическа централа, ВЕЦ, хидроцентрала
  cs: vodní elektrárna, vodních elektráren
  da: vandkraftværk
  de: Wasserkraftwerk, Wasserkraftanlage
  el: υδροηλεκτρικός σταθμός
  en: hydroelectric plant, hydropower plant
  es: central hidroeléctrica, central hidráulica
  et: hüdroelektrijaam
  fi: vesivoimalaitos, vesivoimala, vesivoimalaitoksen
  fr: centrale hydroélectrique, barrage hydroélectrique
  hr: hidroelektrana
  hu: vízerőmű, vízerőművek
  it: centrale idroelettrica, impianto idroelettrico
  lt: hidroelektrinė
  lv: hidroelektrostacija, HES
  nl: waterkrachtcentrale
  pl: elektrownia wodna
  pt: central hidroelétrica, centrais hidroelétricas
  ro: hidrocentrală
  sk: vodná elektráreň
  sl: hidroelektrarna
  sv: vattenkraftverk, vattenkraftstation
  see: hydropower, power plant
  broader: hydropower

nuclear power plant:
  bg: атомна електроцентрала, АЕЦ
  cs: jaderná elektrárna, atomová elektrárna, jaderných elektráren
  da: kernekraftværk, atomkraftværk
  de: Kernkraftwerk, Atomkraftwerk, AKW
  el: πυρηνικός σταθμός, πυρηνικό εργοστάσιο
  en: nuclear power plant
  es: central nuclear, centrales nucleares
  et: tuumajaam, tuumaelektrijaam
  fi: ydinvoimala, ydinvoimalaitos, atomivoimala
  fr: centrale nucléaire
  ga: stáisiún núicléach
  hr: nuklearna elektrana, nuklearka
  hu: atomerőmű, atomerőművek
  it: centrale nucleare, centrali nucleari
  lt: atominė elektrinė
  lv: atomelektrostacija, AES
  mt: impjant nukleari
  nl: kerncentrale, kerncentrales
  pl: elektrownia jądrowa, elektrownia atomowa
  pt: central nuclear, centrais nucleares
  ro: centrală nucleară, centrală atomică
  sk: jadrová elektráreň, atómová elektráreň
  sl: jedrska elektrarna, nuklearka
  sv: kärnkraftverk
  see: nuclear energy, atomic reactor, power plant
  broader: nuclear energy

coal power plant:
  da: kulkraftværk
  de: Kohlekraftwerk
  en: coal power plant, coal-fired plant
  es: central de carbón
  fi: hiilivoimala
  fr: centrale à charbon
  hu: szénerőmű, szénerőművek
  it: centrale a carbone
  nl: kolencentrale
  pl: elektrownia węglowa
  sv: kolkraftverk
  see: power plant, gas power plant, thermal power plant
  broader: power plant

thermal power plant:
  de: Wärmekraftwerk
  en: thermal power plant
  es: central térmica
  fr: centrale thermique
  it: centrale termoelettrica
  nl: thermische centrale
  pl: elektrownia cieplna
  pt: central térmica
  ro: termocentrală
  see: power plant, gas power plant, coal power plant
  broader: power plant

gas power plant:
  de: Gaskraftwerk
  en: gas power plant
  es: ciclo combinado
  fr: centrale à gaz
  hu: gázerőmű, gázerőművek
  it: centrale a gas
  nl: gascentrale
  pl: elektrownia gazowa
  see: thermal power plant, power plant, coal power plant
  broader: power plant

heating plant:
  cs: teplárna, tepláren
  da: fjernvarmeværk
  de: Heizwerk, Heizzentrale
  en: heating plant
  es: central de calor
  fr: chaufferie
  hr: toplana
  it: centrale termica
  nl: warmtecentrale
  pl: ciepłownia
  sk: tepláreň, teplárne
  sl: toplarna
  see: district heating, boiler room

boiler room:
  de: Heizraum
  en: boiler room, boiler house
  es: sala de calderas
  it: locale caldaia
  nl: stookplaats
  pl: kotłownia
  see: heating plant

heating system:
  de: Heizungsanlage, Heizungsart
  en: heating system
  es: sistema de calefacción
  fr: mode de chauffage
  it: impianto termico, impianto di riscaldamento, impianti termici
  nl: verwarmingsinstallatie
  pl: źródło ciepła, system grzewczy
  see: heating, boiler, central heating, heating inspection
  broader: heating

central heating:
  de: Zentralheizung
  en: central heating
  es: calefacción central
  fr: chauffage central
  it: riscaldamento centralizzato
  nl: centrale verwarming
  pl: centralne ogrzewanie
  see: heating system, heating
  broader: heating system

heat demand:
  de: Wärmebedarf
  en: heat demand
  es: demanda térmica
  et: soojusvajadus
  fi: lämmöntarve, lämmöntarpeen
  fr: besoins de chaleur
  ga: éileamh teasa
  hr: potrebe za toplinom
  hu: hőigény
  it: fabbisogno termico
  lt: šilumos poreikis
  lv: siltuma pieprasījums
  mt: domanda għas-sħana
  nl: warmtevraag
  pl: zapotrzebowanie na ciepło
  pt: necessidades de aquecimento
  ro: necesar de căldură
  sk: potreba tepla
  sl: potreba po toploti
  sv: värmebehov
  see: heat planning

wood stove:
  bg: печка на дърва
  da: brændeovn
  de: Kaminofen, Holzofen
  el: ξυλόσομπα
  en: wood stove, stove
  es: estufa de leña, estufa
  fr: poêle à bois, poêle
  hr: peć na drva
  it: stufa
  nl: houtkachel, kachel
  pl: piec na drewno
  pt: fogão a lenha
  sl: peč na drva
  sv: braskamin
  see: boiler, fireplace, gas boiler, firewood
  broader: fireplace

radiator:
  bg: радиатор
  cs: radiátor
  da: radiator
  de: Heizkörper
  el: θερμαντικά σώματα, καλοριφέρ
  en: radiator, radiators
  es: radiador, radiadores
  et: radiaator
  fi: lämpöpatteri
  fr: radiateur
  ga: radaitheoirí
  hr: radijator
  hu: radiátor
  it: termosifone, calorifero
  lt: radiatoriai
  lv: radiatori
  nl: radiator
  pl: grzejnik, kaloryfer
  pt: radiador
  ro: calorifer, calorifere
  sk: radiátor
  sl: radiator
  see: heating

chimney:
  bg: комин
  cs: komín
  da: skorsten
  de: Schornstein
  el: καμινάδα
  en: chimney, smokestack
  es: chimenea
  et: korsten
  fi: savupiippu
  fr: cheminée
  hr: dimnjak, dimnjaci
  hu: ?kémény
  it: ciminiera, canna fumaria
  lt: kaminas
  lv: skurstenis
  nl: schoorsteen, schoorstenen
  pl: komin
  pt: chaminé
  ro: coș de fum
  sk: komín
  sl: dimnik
  sv: skorsten
  see: chimney sweep, boiler

ventilation:
  bg: вентилация
  cs: větrání, ventilace
  da: ventilation
  de: Lüftung, Belüftung, Lüftungsanlage
  el: αερισμός, εξαερισμός
  en: ventilation
  es: ventilación
  et: ventilatsioon, ventilatsioonisüsteem
  fi: ilmanvaihto
  fr: ventilation, aération
  ga: aeráil, aerála
  hr: ventilacija
  hu: szellőzés
  it: ventilazione
  lt: vėdinimas, ventiliacija
  lv: ventilācija
  mt: ventilazzjoni
  nl: ventilatie, luchtbehandeling
  pl: wentylacja
  pt: ventilação
  ro: ventilație
  sk: vetranie, ventilácia
  sl: prezračevanje, ventilacija
  sv: ventilation
  see: air conditioning, cooling, heat recovery, indoor air

power socket:
  bg: контакт за ток
  cs: zásuvka, zásuvek
  da: stikkontakt
  de: Steckdose
  en: power socket, electrical outlet, sockets
  es: enchufe, toma de corriente
  fi: pistorasia
  fr: prise électrique, prises électriques
  hr: utičnica
  hu: konnektor
  it: presa di corrente
  nl: stopcontact
  pl: gniazdko, gniazdek
  pt: tomadas elétricas
  ro: ?prize
  sk: zásuvka, zásuviek
  sl: vtičnica
  sv: eluttag
  see: electrical installation, grid connection

motorised:
  de: motorisiert
  en: motorised, motorized
  es: motorizado
  fr: motorisé
  it: motorizzato
  nl: gemotoriseerd
  pl: zmotoryzowany
  general: true

dead zone:
  da: ingen dækning
  de: Funkloch, Funklöcher, weiße Flecken, kein Netz
  en: dead zone, not-spot
  es: zonas sin cobertura, zonas blancas, zona sin cobertura
  fi: katvealue
  fr: zone blanche
  hu: nincs térerő
  it: aree bianche, assenza di segnale
  nl: witte zones, witte gebieden, geen bereik
  pl: białe plamy, brak zasięgu
  pt: zonas sem cobertura
  sv: ingen täckning
  see: mobile coverage, broadband coverage
  broader: mobile coverage

broadcast transmitter:
  da: sendemast
  de: Rundfunksender, Sendeanlage
  en: broadcast transmitter, TV transmitter, radio transmitter, broadcast tower
  es: repetidor de televisión, centro emisor
  fr: émetteur TNT, émetteur radio
  it: impianti radiotelevisivi, ripetitore TV
  nl: omroepzender, zendstation
  pl: nadajnik, stacja nadawcza
  sv: sändarmast
  see: antenna, television tower, radio transmitter, satellite dish, terrestrial television
  broader: radio transmitter

television tower:
  de: Fernsehturm
  en: television tower
  es: torre de televisión
  fr: tour de télévision
  it: torre della televisione
  nl: televisietoren
  pl: wieża telewizyjna
  see: broadcast transmitter
  broader: tower

radio link:
  de: Richtfunk
  en: radio link, microwave link
  es: radioenlace
  fr: faisceau hertzien
  it: ponte radio
  nl: straalverbinding
  pl: radiolinia
  see: antenna

amateur radio:
  de: Amateurfunk, Funkamateur
  en: amateur radio, ham radio
  es: radioaficionado
  fr: radioamateur
  it: radioamatore
  nl: radioamateur, zendamateur
  pl: krótkofalarstwo, radioamator

cable television:
  bg: кабеларка
  cs: kabelovka
  de: Kabelfernsehen
  en: cable television, cable TV
  es: televisión por cable
  fr: télévision par câble
  it: TV via cavo
  nl: kabeltelevisie
  pl: telewizja kablowa, kablówka
  sk: káblovka
  see: DSL, cable internet
  broader: television

road section:
  de: Streckenabschnitt, Straßenstück, Straßenabschnitt
  en: road section, road segment
  es: tramo de carretera, tramo de vía, tramos de calle
  fr: tronçon de route, tronçon de voie
  it: tratto stradale, tratta stradale, archi stradali, elementi stradali
  nl: wegdeel, wegvakonderdeel, wegsegment, wegvak, wegvakken
  pl: odcinek drogi
  see: road network, road centreline, kilometre post

road number:
  de: Straßennummer
  en: road number, route number
  es: código de carretera
  fr: numéro de route
  it: sigla della strada
  nl: wegnummer
  pl: numer drogi

road drainage:
  de: Straßenentwässerung
  en: road drainage
  es: drenaje de carreteras
  fr: assainissement routier
  it: drenaggio stradale
  nl: wegafwatering
  pl: odwodnienie dróg
  see: manhole

road damage:
  de: Straßenschäden
  en: road damage, road defects
  es: desperfectos en la calzada
  fr: dégradations de chaussée
  it: dissesti stradali
  nl: wegschade, wegdekschade
  pl: uszkodzenia nawierzchni
  see: road condition, pothole
  broader: road condition

paving stone:
  de: Pflasterstein
  en: paving stone
  fr: ?pavé
  it: lastricato
  nl: straatsteen, klinkers
  see: road surface, cobblestones, paving slab
  broader: road surface

paving slab:
  de: Gehwegplatte
  en: paving slab
  es: baldosa, losa
  fr: dalle de trottoir
  it: lastra di pavimentazione
  nl: stoeptegel
  pl: płyta chodnikowa
  see: paving stone
  broader: road surface

street gutter:
  de: Rinnstein
  en: street gutter
  es: rigola
  fr: caniveau
  it: cunetta
  nl: straatgoot
  pl: rynsztok

lay-by:
  de: Haltebucht, Nothaltebucht
  en: lay-by
  es: apartadero de emergencia
  fr: refuge routier
  it: piazzola di sosta
  nl: pechhaven, parkeerhaven
  pl: zatoka postojowa
  see: rest area

turning area:
  de: Wendeplatz, Wendehammer
  en: turning area
  es: zona de giro
  fr: aire de retournement
  it: area di manovra
  nl: keerlus, keerplaats
  pl: plac do zawracania

ford:
  de: Furt
  en: ford
  es: vado de río
  fr: passage à gué
  it: guado
  nl: doorwaadbare plaats
  pl: bród

boardwalk:
  de: Bohlenweg, Holzsteg
  en: boardwalk
  es: pasarela de madera
  fr: platelage
  it: passerella in legno
  nl: vlonderpad, knuppelpad
  pl: kładka drewniana
  see: footpath
  broader: footpath

emergency access:
  de: Feuerwehrzufahrt
  en: emergency access, fire lane
  es: acceso de emergencia
  fr: voie pompiers, accès pompiers
  it: accesso mezzi di soccorso
  nl: calamiteitenroute, brandweg
  pl: droga pożarowa

lorry route:
  de: Lkw-Route, Lkw-Vorrangnetz
  en: lorry route, truck route
  es: itinerario de camiones
  fr: itinéraire poids lourds
  it: percorsi mezzi pesanti
  nl: vrachtroute
  pl: trasa dla ciężarówek
  see: heavy traffic, lorry ban

car-free day:
  de: autofreier Tag, autofreier Sonntag
  en: car-free day
  es: día sin coches
  fr: journée sans voiture
  it: domenica ecologica
  nl: autoloze zondag, autovrije zondag
  pl: dzień bez samochodu

circulation plan:
  de: Verkehrskonzept, Verkehrsführung
  en: circulation plan, traffic plan
  es: plan de circulación
  fr: plan de circulation
  it: piano del traffico, PGTU
  nl: circulatieplan, verkeerscirculatieplan
  pl: plan organizacji ruchu
  see: transport planning, one-way street
  broader: transport planning

traffic forecast:
  de: Verkehrsprognose
  en: traffic forecast
  es: previsión de tráfico
  fr: prévision de trafic
  it: previsioni di traffico
  nl: verkeersprognose, verkeersverwachting
  pl: prognoza ruchu
  see: transport model

private transport:
  de: Individualverkehr, MIV, Autoverkehr
  en: private transport, car traffic
  es: transporte privado
  fr: transport individuel, trafic automobile
  it: trasporto privato, traffico veicolare
  nl: autoverkeer, gemotoriseerd verkeer
  pl: transport indywidualny
  see: traffic
  broader: traffic

pedestrian traffic:
  de: Fußverkehr, Fußgängerverkehr
  en: pedestrian traffic, foot traffic
  es: tráfico peatonal, movilidad peatonal
  fr: trafic piéton
  it: traffico pedonale, mobilità pedonale, circolazione pedonale
  nl: voetgangersverkeer
  pl: ruch pieszy
  see: pedestrian, footfall, pedestrian zone, traffic
  broader: traffic

walking distance:
  de: Gehdistanz, Gehzeit, fußläufig
  en: walking distance, walking time
  es: distancia a pie
  fr: distance à pied, temps de marche
  it: distanza a piedi
  nl: loopafstand, wandelafstand
  pl: odległość piesza, czas dojścia

distance travelled:
  de: Wegelänge, zurückgelegte Strecke
  en: distance travelled, trip length
  es: distancia recorrida
  fr: distance parcourue
  it: distanza percorsa, percorrenze
  nl: afgelegde afstand, reisafstand
  pl: przebyta odległość
  see: mileage

trip purpose:
  de: Wegezweck, Fahrtzweck
  en: trip purpose
  es: motivo del desplazamiento
  fr: motif de déplacement
  it: motivo dello spostamento
  nl: reismotief, verplaatsingsmotief
  pl: cel podróży
  see: travel behaviour

transport costs:
  de: Transportkosten
  en: transport costs
  es: costes de transporte
  fr: coûts de transport
  it: costi di trasporto
  nl: vervoerskosten, transportkosten
  pl: koszty transportu
  see: travel expenses

free public transport:
  de: kostenloser Nahverkehr
  en: free public transport, fare-free transport
  es: transporte gratuito
  fr: gratuité des transports
  it: trasporto gratuito
  nl: gratis openbaar vervoer
  pl: bezpłatna komunikacja
  see: fare
  broader: public transport

concessionary fare:
  de: ermäßigte Fahrkarte
  en: concessionary fare, reduced fare
  es: tarifa reducida de transporte
  fr: tarif réduit transport
  it: agevolazioni tariffarie, agevolazioni tariffarie trasporto
  nl: kortingskaart openbaar vervoer
  pl: bilet ulgowy, ulgi na przejazdy, ulgi przejazdowe
  see: fare, social transit ticket
  broader: fare

social transit ticket:
  de: Sozialticket
  en: social transit ticket
  es: abono social de transporte
  fr: tarification solidaire
  it: abbonamento agevolato
  nl: sociaal vervoersabonnement
  pl: bilet socjalny
  see: concessionary fare
  broader: concessionary fare

student travel pass:
  de: Semesterticket
  en: student travel pass
  es: abono de estudiante
  fr: abonnement étudiant
  it: abbonamento studenti
  nl: studentenreisproduct
  pl: bilet semestralny
  see: season ticket, school travel pass
  see es: abono joven
  broader: season ticket

school travel pass:
  de: Schülerticket
  en: school travel pass
  es: abono escolar
  fr: abonnement scolaire
  it: abbonamento scolastico
  nl: schoolabonnement
  pl: bilet szkolny
  see: student travel pass
  broader: season ticket

day ticket:
  de: Tageskarte, Tagesticket
  en: day ticket, day pass
  es: billete de un día
  fr: ticket journée
  it: biglietto giornaliero
  nl: dagkaart, dagpas
  pl: bilet dobowy
  see: travel ticket
  broader: travel ticket

single ticket:
  de: Einzelfahrschein, Einzelticket
  en: single ticket
  es: billete sencillo
  fr: ticket à l'unité
  it: biglietto di corsa semplice
  nl: enkeltje
  pl: bilet jednorazowy
  see: travel ticket
  broader: travel ticket

transport authority:
  de: Verkehrsverbund
  en: transport authority, transit authority
  es: consorcio de transportes
  fr: autorité organisatrice de la mobilité, AOM, autorité organisatrice
  it: agenzia della mobilità
  nl: vervoerregio, ov-autoriteit
  pl: organizator transportu
  see: transport company

night service:
  de: Nachtverkehr, Nachtlinie
  en: night service, night line
  es: línea nocturna
  fr: ligne de nuit
  it: linea notturna
  nl: nachtlijn, nachtnet
  pl: linia nocna
  see: night bus
  broader: public transport

vehicle position:
  de: Fahrzeugposition
  en: vehicle position, bus location
  es: posición de vehículos
  fr: position des véhicules
  it: posizione dei mezzi
  nl: voertuigpositie
  pl: pozycje pojazdów
  see: vehicle tracking
  broader: vehicle tracking

train driver:
  de: Lokführer, Triebfahrzeugführer
  en: train driver
  es: maquinista
  fr: conducteur de train
  it: macchinista
  nl: treinbestuurder, ?machinist
  pl: maszynista

lorry driver:
  da: lastbilchauffør
  de: Lkw-Fahrer, Berufskraftfahrer
  el: οδηγοί φορτηγών
  en: lorry driver, truck driver, trucker, HGV driver
  es: camionero
  et: rekkajuht
  fi: rekkakuski
  fr: chauffeur routier
  hu: kamionsofőr
  it: camionista, autista di camion
  nl: vrachtwagenchauffeur
  pl: kierowca ciężarówki
  pt: camionista
  ro: șofer de tir
  sv: lastbilschaufför
  see: driver, truck, van, bus driver, tachograph
  broader: driver

taxi driver:
  bg: таксиметров шофьор
  cs: taxikář
  de: Taxifahrer
  el: ταξιτζής
  en: taxi driver
  es: taxista
  fr: chauffeur de taxi
  hr: taksist
  it: tassista
  lt: taksistas
  lv: taksists
  nl: taxichauffeur
  pl: taksówkarz
  pt: taxista
  ro: taximetrist
  sk: taxikár
  sl: taksist
  see: taxi, Uber, taxi rank, private hire
  broader: driver

taxi fare:
  de: Taxitarif
  en: taxi fare
  es: tarifa de taxi
  fr: tarif des taxis
  it: tariffe taxi
  nl: taxitarief
  pl: taryfa taksówkowa, taryfy taksówek, ceny taksówek
  see: taxi

tachograph:
  de: Fahrtenschreiber, Tachograph
  en: tachograph
  es: tacógrafo
  et: sõidumeerik
  fi: ajopiirturi
  fr: tachygraphe
  hr: tahograf
  hu: tachográf
  it: tachigrafo
  lt: tachografas
  lv: tahogrāfs
  mt: takografu
  nl: tachograaf
  pl: tachograf
  pt: tacógrafo
  ro: tahograf
  sk: tachograf
  sl: tahograf
  sv: färdskrivare
  see: driver, bus driver, lorry driver

railway company:
  de: Eisenbahnunternehmen, Eisenbahnverkehrsunternehmen
  en: railway company, train operator
  es: empresa ferroviaria
  fr: entreprise ferroviaire
  it: impresa ferroviaria
  nl: spoorwegmaatschappij, spoorvervoerder
  pl: przewoźnik kolejowy
  see: transport company
  broader: transport company

railway tunnel:
  de: Eisenbahntunnel
  en: railway tunnel
  es: túnel ferroviario
  fr: tunnel ferroviaire
  it: galleria ferroviaria
  nl: spoortunnel
  pl: tunel kolejowy
  see: tunnel
  broader: tunnel

track gauge:
  de: Spurweite
  en: track gauge
  es: ancho de vía
  fr: écartement des rails
  it: scartamento
  nl: spoorwijdte
  pl: rozstaw szyn

track works:
  de: Gleisbauarbeiten, Gleisarbeiten
  en: track works, rail engineering works
  es: obras ferroviarias
  fr: travaux ferroviaires
  it: lavori ferroviari
  nl: spoorwerkzaamheden, spoorwerken
  pl: prace torowe
  see: public transport disruption

tanker lorry:
  de: Tankwagen
  en: tanker lorry, tank truck
  es: camión cisterna
  fr: camion-citerne
  it: autocisterna, autobotte
  nl: tankwagen
  pl: autocysterna
  see: truck
  broader: truck

two-wheeler:
  de: Zweirad, Zweiräder
  en: two-wheeler
  es: vehículo de dos ruedas
  fr: deux-roues
  it: veicoli a due ruote
  nl: tweewieler
  pl: jednoślad
  see: motorcycle, bicycle
  broader: vehicle

off-road vehicle:
  de: Geländewagen
  en: off-road vehicle
  es: todoterreno
  fr: tout-terrain
  it: fuoristrada
  nl: terreinwagen
  pl: samochód terenowy
  see: car, SUV
  broader: vehicle

SUV:
  de: SUV
  en: SUV
  es: SUV
  fr: SUV
  it: SUV
  nl: SUV
  pl: SUV
  see: off-road vehicle
  broader: car

diesel car:
  de: Dieselfahrzeug, Diesel-Pkw, Dieselautos
  en: diesel car, diesel vehicle
  es: vehículo diésel, coches diésel
  fr: véhicule diesel
  it: auto diesel, veicoli diesel
  nl: dieselauto, dieselwagen
  pl: samochód z dieslem
  see: diesel
  broader: car

fuel type:
  de: Kraftstoffart, Antriebsart
  en: fuel type, propulsion type
  es: tipo de combustible, tipo de carburante
  fr: type de carburant, motorisation
  it: tipo di alimentazione
  nl: brandstofsoort, brandstoftype
  pl: rodzaj paliwa
  see: fuel

alternative fuel:
  de: alternative Kraftstoffe
  en: alternative fuel
  es: combustibles alternativos
  fr: carburants alternatifs
  it: carburanti alternativi, combustibili alternativi
  nl: alternatieve brandstoffen
  pl: paliwa alternatywne
  see: fuel
  see de: alternative Antriebe
  broader: fuel

vehicle owner:
  de: Fahrzeughalter
  en: vehicle owner, registered keeper
  es: titular del vehículo
  fr: propriétaire du véhicule
  it: intestatario del veicolo
  nl: kentekenhouder, voertuigeigenaar
  pl: właściciel pojazdu
  see: vehicle registration

vehicle deregistration:
  de: Außerbetriebsetzung, Kfz-Abmeldung
  en: vehicle deregistration
  es: bajas de vehículos
  fr: retrait de la circulation
  it: radiazioni veicoli
  nl: schrapping voertuigen
  pl: wyrejestrowanie pojazdu
  see: vehicle registration

weighbridge:
  de: Fahrzeugwaage
  en: weighbridge, truck scale
  es: báscula de camiones
  fr: pont-bascule
  it: pesa pubblica
  nl: weegbrug
  pl: waga samochodowa

ferry terminal:
  de: Fähranleger, Fährhafen, Fährterminal
  en: ferry terminal
  es: estación marítima
  fr: gare maritime
  it: stazione marittima, terminal traghetti
  nl: veerhaven, veerstoep
  pl: terminal promowy
  see: ferry

passenger ship:
  de: Fahrgastschiff, Passagierschiff
  en: passenger ship
  es: buque de pasaje
  fr: navire à passagers
  it: nave passeggeri
  nl: passagiersschip
  pl: statek pasażerski
  see: ship
  broader: ship

gross tonnage:
  de: Bruttoraumzahl, Tonnage
  en: gross tonnage, tonnage
  es: arqueo bruto, tonelaje
  fr: jauge brute
  it: stazza
  nl: brutotonnage
  pl: tonaż
  see: ship

lock passage:
  de: Schleusung
  en: lock passage
  es: esclusada
  fr: éclusage
  it: concata
  nl: sluispassage
  pl: śluzowanie
  see: canal lock

airport terminal:
  de: Flughafenterminal
  en: airport terminal
  es: terminal aeroportuaria, terminal de aeropuerto
  fr: aérogare
  it: aerostazione, terminal aeroporto
  nl: luchthaventerminal
  pl: terminal lotniczy, terminal lotniskowy
  see: airport

flight delay:
  bg: закъснял полет
  cs: zpožděný let
  de: Flugverspätung
  en: flight delay, delayed flight, flight delayed
  es: retraso de vuelos, vuelo retrasado
  fr: retard de vol
  hr: kašnjenje leta
  hu: késett járat
  it: ritardo dei voli, ritardo volo
  nl: vluchtvertraging
  pl: opóźnienia lotów, opóźniony lot
  pt: voo atrasado
  ro: zbor întârziat
  sk: meškajúci let
  sl: zamuda leta
  sv: försenat flyg
  see: delay, passenger rights, flight, air ticket, cancelled flight
  broader: delay

domestic flight:
  de: Inlandsflug, Inlandsflüge
  en: domestic flight
  es: vuelo nacional
  fr: vol intérieur
  it: voli nazionali
  nl: binnenlandse vlucht
  pl: loty krajowe
  see: flight
  broader: flight

low-cost airline:
  de: Billigflieger, Billigfluggesellschaft
  en: low-cost airline, budget airline
  es: aerolínea de bajo coste
  fr: compagnie à bas coût
  it: compagnie low cost
  nl: lagekostenmaatschappij
  pl: tanie linie lotnicze
  see: airline
  broader: airline

street redesign:
  de: Straßenumgestaltung, Straßenumbau
  en: street redesign
  es: remodelación de calles, reurbanización
  fr: réaménagement de voirie
  it: riqualificazione stradale
  nl: heraanleg, herinrichting straat
  pl: przebudowa ulicy
  see: road works
  broader: road works

parklet:
  de: Parklet
  en: parklet
  es: parklet
  fr: parklet
  it: parklet
  nl: parklet
  pl: parklet
  see: street furniture
  broader: street furniture

light failure:
  da: defekt gadelampe
  de: defekte Straßenlampe, Beleuchtungsstörung, defekte Laternen
  en: light failure, broken streetlight, broken street light
  es: avería de alumbrado, farola fundida, farolas averiadas
  fi: rikkinäinen katuvalo
  fr: panne d'éclairage, lampadaire en panne
  it: guasto illuminazione, lampione spento
  nl: defecte straatverlichting, kapotte lantaarnpaal
  pl: awaria oświetlenia, zepsute latarnie
  pt: candeeiro avariado
  ro: bec ars stradă
  sv: trasig gatlampa
  see: street lighting, defect report, lamp post, complaint, pothole

overhead power line:
  de: Freileitung
  en: overhead power line, overhead line
  es: línea aérea eléctrica, tendido eléctrico
  fr: ligne électrique aérienne
  it: elettrodotto aereo
  nl: hoogspanningslijn, bovengrondse leiding
  pl: linia napowietrzna
  see: power line
  broader: power line

electricity customer:
  de: Stromkunde
  en: electricity customer, electricity consumers
  es: abonados eléctricos
  fr: clients électricité
  it: utenze elettriche
  nl: elektriciteitsafnemer
  pl: odbiorcy energii

final energy:
  de: Endenergie, Endenergieverbrauch
  en: final energy
  es: energía final
  fr: énergie finale
  it: consumi finali di energia
  nl: finaal energieverbruik
  pl: energia finalna
  see: energy consumption
  broader: energy consumption

primary energy:
  de: Primärenergie, Primärenergieverbrauch
  en: primary energy
  es: energía primaria
  fr: énergie primaire
  it: energia primaria
  nl: primaire energie
  pl: energia pierwotna
  see: energy balance, energy statistics
  broader: energy consumption

energy intensity:
  de: Energieintensität
  en: energy intensity
  es: intensidad energética
  fr: intensité énergétique
  it: intensità energetica
  nl: energie-intensiteit
  pl: energochłonność
  see: energy efficiency
  broader: energy efficiency

energy audit:
  bg: енергиен одит
  cs: energetický audit
  da: energisyn
  de: Energieaudit
  el: ενεργειακός έλεγχος
  en: energy audit
  es: auditoría energética
  et: energiaaudit, energiaauditi
  fi: energiakatselmus, energiakatselmuksen
  fr: audit énergétique
  ga: iniúchadh fuinnimh
  hr: energetski pregled
  hu: energetikai audit
  it: diagnosi energetica, audit energetico
  lt: energijos vartojimo auditas, energetinis auditas
  lv: energoaudits
  mt: awditu tal-enerġija
  nl: energieaudit, energiescan
  pl: audyt energetyczny
  pt: auditoria energética
  ro: audit energetic
  sk: energetický audit
  sl: energetski pregled
  sv: energikartläggning
  see: energy management, ISO 50001, energy monitoring

ground source heat:
  de: Erdwärmesonde
  en: ground source heat, borehole heat exchanger
  es: sonda geotérmica
  fi: maalämpöpumppu, lämpökaivo
  fr: sonde géothermique
  it: sonda geotermica
  nl: bodemenergiesysteem, bodemenergie
  pl: gruntowy wymiennik ciepła
  see: geothermal energy, heat pump
  see de: Erdwärmekollektor
  broader: geothermal energy

gas heating:
  de: Gasheizung
  en: gas heating
  es: calefacción de gas
  fr: chauffage au gaz
  hu: gázfűtés
  it: riscaldamento a gas
  nl: gasverwarming
  pl: ogrzewanie gazowe
  see: boiler, gas boiler
  broader: heating system

oil heating:
  de: Ölheizung
  en: oil heating, oil boiler
  es: caldera de gasóleo
  fi: öljylämmitys
  fr: chauffage au fioul
  it: caldaia a gasolio
  nl: stookolieketel
  pl: ogrzewanie olejowe
  see: boiler
  broader: heating system

boiler replacement:
  de: Heizungstausch
  en: boiler replacement
  es: sustitución de calderas
  fr: remplacement de chaudière
  it: sostituzione caldaia
  nl: ketelvervanging
  pl: wymiana pieców, wymiana kotłów
  see: boiler, heating grant

solid fuel:
  de: Festbrennstoff
  en: solid fuel
  es: combustible sólido
  fr: combustible solide
  it: combustibili solidi
  nl: vaste brandstof
  pl: paliwo stałe, paliwa stałe
  see: coal
  broader: fuel

landfill gas:
  de: Deponiegas
  en: landfill gas
  es: gas de vertedero
  fr: gaz de décharge
  it: gas di discarica
  nl: stortgas
  pl: gaz składowiskowy
  see: biogas
  broader: biogas

cooling tower:
  de: Kühlturm, Kühltürme
  en: cooling tower
  es: torre de refrigeración
  fr: tour aéroréfrigérante
  it: torre di raffreddamento
  nl: koeltoren
  pl: chłodnia kominowa

turbine:
  de: Turbine
  en: turbine
  es: turbina
  fr: turbine
  it: turbina
  nl: turbine
  pl: turbina
  pt: turbina
  ro: turbină
  see: engine, electric motor, pump

hub height:
  de: Nabenhöhe
  en: hub height
  es: altura de buje
  fr: hauteur de moyeu
  it: altezza del mozzo
  nl: ashoogte
  pl: wysokość piasty
  see: wind power

wind priority area:
  de: Windvorranggebiet, Windeignungsgebiet
  en: wind priority area
  es: zona de desarrollo eólico
  fr: zone de développement éolien
  it: aree idonee eolico
  nl: zoekgebied windenergie
  pl: obszary energetyki wiatrowej
  see: wind power, wind atlas

voltage:
  cs: elektrické napětí
  de: Netzspannung, elektrische Spannung
  el: ηλεκτρική τάση
  en: voltage
  es: voltaje, tensión eléctrica
  fi: jännite
  fr: tension électrique
  ga: voltas, voltais
  hr: električni napon
  it: tensione elettrica, voltaggio
  lt: elektros įtampa
  lv: spriegums elektrotīklā
  mt: vultaġġ
  nl: netspanning, voltage
  pl: napięcie elektryczne
  pt: tensão elétrica, voltagem
  ro: tensiune electrică
  sk: elektrické napätie
  sl: električna napetost
  see: power quality

digital radio:
  de: Digitalradio, DAB
  en: digital radio, DAB
  es: radio digital, DAB
  fr: radio numérique, DAB
  it: radio digitale, DAB
  nl: digitale radio, DAB
  pl: radio cyfrowe, DAB
  broader: radio

terrestrial television:
  de: Antennenfernsehen, DVB-T
  en: terrestrial television, digital terrestrial television
  es: TDT, televisión digital terrestre
  fr: TNT, télévision numérique terrestre
  it: digitale terrestre
  nl: DVB-T
  pl: telewizja naziemna, DVB-T
  see: broadcast transmitter
  broader: television

satellite dish:
  bg: сателитна антена
  cs: satelitní anténa
  da: parabol
  de: Satellitenschüssel
  en: satellite dish
  es: antena parabólica
  fi: lautasantenni
  fr: antenne parabolique
  hr: satelitska antena
  hu: parabolaantenna, parabolaantennák
  it: antenna parabolica
  nl: schotelantenne
  pl: antena satelitarna
  sl: satelitska antena
  sv: parabol
  see: antenna, radio transmitter, broadcast transmitter
  broader: antenna

illegal parking:
  de: Falschparker, Falschparken, Parkverstoß, Parkverstöße
  en: illegal parking, parking violation
  es: estacionamiento indebido, coches mal aparcados, mal aparcados
  fr: stationnement gênant, stationnement illégal
  it: sosta vietata, sosta irregolare, violazioni sosta
  nl: foutparkeren, foutparkeerder, parkeerovertreding
  pl: nieprawidłowe parkowanie, źle zaparkowane auta, źle zaparkowane
  see: traffic fine, traffic offence, parking fine
  broader: traffic offence

pay-by-phone parking:
  de: Handyparken
  en: pay-by-phone parking
  es: pago móvil aparcamiento
  fr: paiement mobile du stationnement
  it: pagamento sosta con app
  nl: belparkeren, sms-parkeren, mobiel parkeren
  pl: mobilne płatności za parkowanie
  see: parking fee, parking meter

transit ticket outlet:
  de: Fahrkartenverkaufsstelle, Fahrkartenschalter
  en: ticket outlet
  es: puntos de venta de billetes
  fr: points de vente de titres de transport
  it: rivendite biglietti, rivendite titoli di viaggio, punti vendita biglietti, biglietterie
  nl: voorverkooppunt, Lijnwinkel, verkooppunten vervoerbewijzen
  pl: punkty sprzedaży biletów, kasy biletowe
  see: ticket machine, travel ticket, travel card top-up

travel card top-up:
  de: Fahrkarte aufladen
  en: travel card top-up
  es: recarga tarjeta bus, recarga tarjeta transporte
  fr: rechargement carte de transport
  it: ricarica tessera trasporti
  nl: ov-kaart opladen
  pl: doładowanie karty miejskiej
  see: transit ticket outlet

bridge condition:
  de: Brückenzustand, marode Brücken
  en: bridge condition
  es: estado de los puentes
  fr: état des ponts
  it: stato dei ponti
  nl: toestand bruggen
  pl: stan mostów, stan techniczny mostów
  see: bridge, engineering structure, bridge inspection

bridge inspection:
  de: Brückenprüfung
  en: bridge inspection
  es: inspección de puentes
  fr: inspection des ponts
  it: ispezioni ponti, monitoraggio ponti
  nl: bruginspectie
  pl: przegląd mostów
  see: bridge condition

heating inspection:
  de: Heizungskontrolle, Heizungsprüfung, Feuerstättenschau
  en: boiler inspection
  es: inspección de calderas, revisión de calderas
  fr: contrôle des chaudières
  it: ispezioni impianti termici, controlli impianti termici, controllo caldaie
  nl: ketelkeuring, keuring stookinstallaties
  pl: kontrola pieców, kontrole palenisk
  see: heating system, boiler, chimney sweep

road casualty:
  de: Verunglückte, Verkehrsopfer, Unfallopfer
  en: road casualties
  es: heridos en accidentes, víctimas de accidentes de tráfico, víctimas de tráfico
  fr: victimes de la route, blessés de la route
  it: feriti in incidenti stradali, morti e feriti, vittime della strada, persone infortunate
  nl: verkeersslachtoffer, verkeersgewonden, verkeersslachtoffers
  pl: ofiary wypadków, ranni w wypadkach, ofiary wypadków drogowych
  see: traffic accident, road death
  broader: traffic accident
  see nl: letselongevallen

traffic calming:
  de: Verkehrsberuhigung
  en: traffic calming
  es: calmado de tráfico, templado de tráfico
  fr: apaisement de la circulation
  it: moderazione del traffico
  nl: snelheidsremmende maatregelen, verkeersremmer, snelheidsremmer
  pl: uspokojenie ruchu
  see: speed bump, 30 km/h zone, home zone, speed limit
  broader: traffic management

anaerobic digestion:
  de: Vergärung
  en: anaerobic digestion
  es: digestión anaerobia
  fr: digestion anaérobie
  it: digestione anaerobica
  nl: vergisting
  pl: fermentacja metanowa
  see: biogas, bioenergy

pellet stove:
  de: Pelletofen
  en: pellet stove
  es: estufa de pellets
  fr: poêle à granulés
  it: stufa a pellet
  nl: pelletkachel
  pl: piec na pellet
  see: heating system, boiler
  broader: heating system

automatic identification system:
  de: AIS
  en: automatic identification system, AIS
  es: AIS
  fr: AIS
  it: AIS
  nl: AIS
  pl: AIS
  see: ship traffic, ship, maritime transport
  broader: ship traffic

cancelled flight:
  bg: отменен полет
  cs: zrušený let
  de: Flugausfall
  en: cancelled flight
  es: vuelo cancelado
  fr: vol annulé
  hr: otkazan let
  it: volo cancellato
  nl: geannuleerde vlucht
  pl: odwołany lot
  pt: voo cancelado
  ro: zbor anulat
  sk: zrušený let
  sl: odpovedan let
  see: flight delay, passenger rights
