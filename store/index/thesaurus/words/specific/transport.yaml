# Street furniture, roads, vehicles, railways, shipping and aviation: narrow subjects of open data portals. See ../../compile.c.

kerb:
  de: Bordstein
  en: kerb, kerbstone
  es: bordillo
  fr: bordure de trottoir
  it: cordolo
  nl: stoeprand, trottoirband
  pl: krawężnik
  see: pavement

stairs:
  bg: стълби
  cs: schody
  de: Treppe
  en: stairs, staircase, stairway
  es: escalera, escalinata
  fr: escalier
  hr: stepenice
  it: scalinata, ?scale
  nl: ?trap, buitentrap, trappen
  pl: schody
  sk: schody
  sl: stopnice
  see: lift, escalator
  see nl: trappenhuis

underpass:
  de: Unterführung
  en: underpass
  es: paso subterráneo, paso inferior
  fr: passage souterrain
  it: sottopasso, sottopassaggio
  nl: onderdoorgang
  pl: przejście podziemne
  see: tunnel, bicycle tunnel

footbridge:
  cs: lávka, lávek
  de: Fußgängerbrücke
  en: footbridge, pedestrian bridge
  es: pasarela peatonal, puente peatonal, pasarelas
  fr: passerelle piétonne
  it: ponte pedonale, passerella pedonale
  nl: voetgangersbrug
  pl: kładka, kładek
  pt: passagem pedonal
  sk: lávka, lávok
  sl: brv
  see: bridge, bridge opening, viaduct, overpass, bicycle bridge
  broader: bridge

drawbridge:
  de: Klappbrücke, Zugbrücke
  en: drawbridge, movable bridge
  es: puente levadizo
  fr: pont mobile, pont levant
  it: ponte mobile, ponte levatoio
  nl: ophaalbrug, beweegbare brug
  pl: most zwodzony
  see: bridge opening
  broader: bridge

guardrail:
  de: Leitplanke, Schutzplanke
  en: guardrail, crash barrier
  es: guardarraíl, quitamiedos
  fr: glissière de sécurité
  it: guardrail, barriere stradali
  nl: vangrail, geleiderail
  pl: bariera drogowa, bariery ochronne, barierki
  see: road safety

handrail:
  de: Handlauf
  en: handrail
  es: pasamanos
  fr: main courante
  it: corrimano
  nl: trapleuning, leuning
  pl: poręcz
  see: railing

railing:
  de: Geländer
  en: railing
  es: barandilla
  fr: garde-corps
  it: ringhiera
  nl: balustrade
  pl: balustrada
  see: handrail

retaining wall:
  de: Stützmauer, Stützwand
  en: retaining wall
  es: muro de contención
  fr: mur de soutènement
  it: muro di sostegno
  nl: keermuur
  pl: mur oporowy

cobblestones:
  de: Kopfsteinpflaster
  en: cobblestones
  es: adoquín, adoquines
  fr: rue pavée, pavés
  it: acciottolato, sampietrini
  nl: kasseien, kinderkopjes
  pl: kostka brukowa
  see: paving stone

traffic island:
  de: Verkehrsinsel, Mittelinsel, Verkehrsinseln, Mittelinseln
  en: traffic island
  es: isleta
  fr: îlot directionnel
  it: isola spartitraffico
  nl: vluchtheuvel, verkeerseiland
  pl: wysepka drogowa, azyl dla pieszych
  see: pedestrian crossing

cul-de-sac:
  de: Sackgasse
  en: cul-de-sac, dead-end street
  es: calle sin salida
  fr: voie sans issue
  it: strada senza uscita, vicolo cieco
  nl: doodlopende straat
  pl: ślepa ulica
  broader: road

carriageway:
  da: kørebane
  de: Fahrbahn
  en: carriageway, roadway
  es: calzada
  fi: ajorata
  fr: chaussée
  it: carreggiata
  nl: rijbaan
  pl: jezdnia
  ro: carosabil
  sv: körbana
  see: road width, road, road condition, road network, avenue, pothole, road surface, asphalt

roadside verge:
  de: Straßenbegleitgrün, Straßenrand, Grünstreifen
  en: roadside verge, road verge
  es: margen de carretera
  fr: accotement
  it: banchina stradale
  nl: wegberm, berm
  pl: pobocze
  see: hard shoulder
  broader: green space

forest road:
  de: Waldweg, Forstweg, Forststraße
  en: forest road, forest track
  es: pista forestal, camino forestal
  fr: route forestière, piste forestière
  it: strada forestale
  nl: bosweg, bospad
  pl: droga leśna
  broader: road

mountain pass:
  de: Gebirgspass, Alpenpass
  en: mountain pass
  es: puerto de montaña
  fr: col de montagne
  it: passo montano, valico alpino
  nl: bergpas
  pl: przełęcz

driveway:
  de: Grundstückszufahrt, Zufahrt
  en: driveway
  es: vado, vado permanente
  fr: entrée charretière
  it: passo carrabile, passi carrai
  nl: inrit, oprit
  pl: zjazd z drogi

height restriction:
  de: Durchfahrtshöhe, Höhenbeschränkung
  en: height restriction, clearance height
  es: gálibo
  fr: limitation de hauteur
  it: limite di altezza
  nl: doorrijhoogte
  pl: ograniczenie wysokości
  see: lorry ban
  broader: traffic order

weight restriction:
  de: Gewichtsbeschränkung
  en: weight restriction, weight limit
  es: limitación de peso
  fr: limitation de tonnage
  it: limite di peso
  nl: gewichtsbeperking
  pl: ograniczenie tonażu
  see: lorry ban, axle load
  broader: traffic order

public clock:
  de: öffentliche Uhr
  en: public clock
  es: reloj público
  fr: horloge publique
  it: orologio pubblico, orologi pubblici
  nl: openbare klok
  pl: zegar miejski
  broader: street furniture

flagpole:
  de: Fahnenmast
  en: flagpole
  es: mástil de bandera
  fr: mât de drapeau
  it: asta della bandiera
  nl: vlaggenmast
  pl: maszt flagowy

flower bed:
  de: Blumenbeet
  en: flower bed, flowerbed
  es: parterre, macizo de flores
  fr: massif fleuri
  it: aiuola, aiuole
  nl: bloemperk, plantvak, bloembed
  pl: rabata kwiatowa, kwietnik
  broader: green space

planter box:
  de: Pflanzkübel, Blumenkübel
  en: planter box, flower box
  es: macetero, jardineras
  fr: bac à fleurs
  it: fioriera
  nl: bloembak, plantenbak
  pl: donica
  broader: street furniture

ashtray:
  de: Aschenbecher
  en: ashtray
  es: cenicero
  fr: cendrier
  it: posacenere
  nl: asbak
  pl: popielniczka

grit bin:
  de: Streugutbehälter, Streugutkiste
  en: grit bin, salt bin
  es: contenedor de sal
  fr: bac à sel
  it: contenitore per sale
  nl: zoutkist
  pl: skrzynia na piasek
  see: winter maintenance

parcel locker:
  bg: автомат за пратки
  de: Packstation, Paketstation, Paketautomat
  en: parcel locker
  es: taquilla de paquetería
  et: pakiautomaat
  fi: pakettiautomaatti
  fr: consigne à colis
  hr: paketomat
  hu: csomagautomata
  it: locker per pacchi
  lt: paštomatas
  lv: pakomāts
  nl: pakketautomaat, pakketkluis
  pl: paczkomat
  sl: paketnik
  see: parcel, courier, parcel shop

public shower:
  de: öffentliche Dusche
  en: public shower
  es: ducha pública
  fr: bains-douches
  it: docce pubbliche
  nl: openbare douche
  pl: łaźnia miejska

urinal:
  de: Urinal, Pissoir
  en: urinal
  es: urinario público
  fr: urinoir
  it: orinatoio
  nl: urinoir, plaskruis
  pl: pisuar
  see: public toilet
  broader: public toilet

bandstand:
  de: Musikpavillon
  en: bandstand
  es: templete
  fr: kiosque à musique
  it: chiosco della musica
  nl: muziekkoepel
  pl: muszla koncertowa

Christmas lights:
  de: Weihnachtsbeleuchtung
  en: Christmas lights
  es: alumbrado navideño, luces de Navidad
  fr: illuminations de Noël
  it: luminarie natalizie
  nl: kerstverlichting
  pl: iluminacja świąteczna
  broader: lighting

street sweeper:
  de: Kehrmaschine
  en: street sweeper
  es: barredora
  fr: balayeuse
  it: spazzatrice
  nl: veegwagen, veegmachine
  pl: zamiatarka
  see: street cleaning

trolleybus:
  bg: тролей
  cs: trolejbus
  de: Oberleitungsbus, Trolleybus
  en: trolleybus
  es: trolebús
  fr: trolleybus
  it: filobus, filovia
  lt: troleibusas
  lv: trolejbuss
  nl: trolleybus
  pl: trolejbus
  sk: trolejbus
  see: bus, long-distance bus, coach, minibus
  broader: bus

night bus:
  de: Nachtbus
  en: night bus
  es: autobús nocturno, búhos autobús, autobús búho
  fr: bus de nuit
  it: autobus notturno
  nl: nachtbus
  pl: autobus nocny
  see: night service
  broader: bus

shuttle bus:
  de: Pendelbus, Shuttlebus
  en: shuttle bus
  es: autobús lanzadera
  fr: navette bus
  it: bus navetta
  nl: pendelbus
  pl: autobus wahadłowy
  broader: bus

night train:
  de: Nachtzug, Nachtzüge
  en: night train, sleeper train
  es: tren nocturno
  fr: train de nuit
  it: treno notturno
  nl: nachttrein
  pl: pociąg nocny
  broader: train

commuter train:
  da: S-tog
  de: S-Bahn
  el: προαστιακός
  en: commuter train, suburban railway
  es: tren de cercanías, cercanías
  fi: lähijuna
  fr: train de banlieue
  it: ferrovia suburbana
  nl: voorstadstrein
  pl: kolej podmiejska, kolej aglomeracyjna
  pt: comboio urbano
  sv: pendeltåg
  see: train, regional train, metro
  broader: train

railway platform:
  da: perron
  de: Bahnsteig
  en: railway platform, station platform
  es: andén
  fr: quai de gare
  it: banchina ferroviaria
  nl: perron, treinperron
  pl: peron
  sv: perrong
  see: railway station

overhead contact line:
  de: Oberleitung, Fahrleitung
  en: overhead contact line, catenary
  es: catenaria
  fr: caténaire
  it: linea di contatto
  nl: bovenleiding
  pl: sieć trakcyjna

railway siding:
  de: Abstellgleis
  en: railway siding
  es: apartadero
  fr: voie de garage
  it: raccordo ferroviario
  nl: zijspoor
  pl: bocznica
  see de: Gleisanschluss

marshalling yard:
  de: Rangierbahnhof
  en: marshalling yard
  es: estación de clasificación
  fr: gare de triage
  it: scalo di smistamento
  nl: rangeerterrein
  pl: stacja rozrządowa

disused railway:
  de: stillgelegte Bahnstrecke
  en: disused railway
  es: ferrocarril abandonado
  fr: voie ferrée désaffectée
  it: ferrovia dismessa
  nl: opgeheven spoorlijn
  pl: nieczynna linia kolejowa
  broader: railway

bus depot:
  de: Busdepot
  en: bus depot
  es: cocheras de autobuses
  fr: dépôt de bus
  it: deposito autobus
  nl: busremise
  pl: zajezdnia
  see: tram depot
  see de: Betriebshof

tram depot:
  de: Straßenbahndepot
  en: tram depot
  es: cocheras de tranvías
  fr: dépôt de tramway
  it: deposito tranviario
  nl: tramremise
  pl: zajezdnia tramwajowa
  see: bus depot

ticket machine:
  de: Fahrkartenautomat, Fahrscheinautomat
  en: ticket machine
  es: máquina de billetes
  fr: distributeur de titres
  it: biglietteria automatica
  nl: kaartautomaat
  pl: biletomat
  see: transit ticket outlet

fare evasion:
  de: Schwarzfahren, Schwarzfahrer
  en: fare evasion, fare dodging
  es: viajar sin billete
  fr: voyageurs sans billet
  it: evasione tariffaria
  nl: zwartrijden, zwartrijder
  pl: jazda bez biletu, gapowicze
  see: ticket inspection

luggage:
  de: Gepäck
  en: luggage, baggage
  es: equipaje
  fr: bagages
  it: bagaglio, bagagli
  nl: bagage
  pl: bagaż

mileage:
  de: Fahrleistung
  en: mileage, vehicle kilometres
  es: kilometraje
  fr: kilométrage
  it: chilometraggio
  nl: voertuigkilometers
  pl: przebieg pojazdu
  see: odometer reading, distance, proximity, nearby, distance travelled

odometer reading:
  de: Kilometerstand
  en: odometer reading
  es: lectura del cuentakilómetros
  fr: relevé kilométrique
  it: lettura contachilometri
  nl: kilometerstand
  pl: stan licznika
  see: mileage

car wash:
  de: Waschanlage, Autowäsche, Autowaschanlagen
  en: car wash
  es: lavado de coches
  fr: station de lavage
  it: autolavaggio
  nl: wasstraat
  pl: myjnia

classic car:
  de: Oldtimer
  en: classic car, vintage car
  es: vehículo histórico
  fr: véhicule de collection
  it: auto d'epoca
  nl: oldtimer
  pl: pojazd zabytkowy
  broader: car

hybrid car:
  da: hybridbil
  de: Hybridfahrzeug, Hybridauto
  en: hybrid car, hybrid vehicle
  es: vehículo híbrido
  fr: véhicule hybride
  hu: hibrid autó
  it: auto ibrida
  lt: hibridinis automobilis
  lv: hibrīdauto
  nl: hybride auto
  pl: samochód hybrydowy, auta hybrydowe
  see: electric vehicle
  broader: electric vehicle

seat belt:
  de: Sicherheitsgurt
  en: seat belt, seatbelt
  es: cinturón de seguridad
  fr: ceinture de sécurité
  it: cintura di sicurezza
  nl: autogordel, veiligheidsgordel
  pl: pasy bezpieczeństwa

helmet:
  cs: helma
  da: hjelm
  de: Helm, Schutzhelm
  el: κράνος
  en: helmet
  es: casco de protección, ?casco
  et: kiiver
  fi: kypärä
  fr: casque
  ga: clogad
  hr: kaciga
  hu: sisak
  it: casco protettivo, ?casco
  lt: šalmas
  lv: ķivere
  mt: elmu
  nl: helm
  pl: kask
  sk: prilba
  sl: čelada
  sv: hjälm
  see: bicycle helmet, protective equipment, face mask
  broader: protective equipment

bicycle helmet:
  de: Fahrradhelm
  en: bicycle helmet
  es: casco de bicicleta
  fr: casque de vélo
  it: casco da bici
  nl: fietshelm
  pl: kask rowerowy
  see: helmet
  broader: helmet

drink driving:
  de: Trunkenheit am Steuer
  en: drink driving, drunk driving
  es: alcoholemia
  fr: alcool au volant
  it: guida in stato di ebbrezza
  nl: rijden onder invloed
  pl: nietrzeźwi kierujący, pijani kierowcy
  see: breath test
  see de: Alkoholunfall
  broader: traffic offence

breath test:
  de: Alkoholkontrollen
  en: breath test
  es: controles de alcoholemia
  fr: contrôle d'alcoolémie
  it: alcoltest
  nl: alcoholcontrole
  pl: kontrola trzeźwości
  see: drink driving

penalty points:
  bg: контролни точки
  cs: bodový systém
  da: klip i kørekortet
  de: Punkte in Flensburg
  en: penalty points
  es: carné por puntos, puntos del carnet
  fr: permis à points, points du permis
  ga: pointí pionóis
  hr: negativni bodovi
  it: punti patente
  nl: strafpunten
  pl: punkty karne
  pt: pontos da carta
  ro: puncte penalizare
  sl: kazenske točke
  see: road traffic law, driving licence, traffic offence, traffic fine, parking fine, wheel clamp, speeding

roadkill:
  de: Wildunfall, Wildunfälle
  en: roadkill, wildlife collision
  es: atropello de fauna
  fr: collision avec la faune
  it: incidenti con fauna selvatica
  nl: wildaanrijding
  pl: kolizje ze zwierzętami
  broader: traffic accident

bicycle theft:
  de: Fahrraddiebstahl, gestohlene Fahrräder
  en: bicycle theft, bike theft
  es: robo de bicicletas, bicicletas robadas
  fr: vol de vélo
  it: furto di biciclette
  nl: fietsdiefstal, fietsendiefstal
  pl: kradzież roweru
  broader: theft

car theft:
  de: Autodiebstahl, Kfz-Diebstahl
  en: car theft, vehicle theft
  es: robo de vehículos
  fr: vol de voiture
  it: furto d'auto
  nl: autodiefstal
  pl: kradzież samochodu, kradzieże aut
  broader: theft

mountain bike:
  de: Mountainbike, MTB
  en: mountain bike, mountain biking
  es: bicicleta de montaña, BTT
  fr: VTT
  it: mountain bike, MTB
  nl: mountainbike
  pl: rower górski
  see: bicycle
  broader: bicycle

cycle highway:
  da: supercykelsti
  de: Radschnellweg
  en: cycle highway
  es: autopista ciclista
  fr: autoroute cyclable
  it: superstrada ciclabile
  nl: fietssnelweg, snelfietsroute, fietsostrade
  pl: velostrada
  see: cycle path
  broader: cycle path

rush hour:
  de: Hauptverkehrszeit, Berufsverkehr, Stoßzeit
  en: rush hour
  es: hora punta
  fr: heure de pointe
  it: ora di punta
  nl: spitsuur, ?spits
  pl: godziny szczytu
  see: traffic jam

helicopter:
  de: Hubschrauber, Helikopter
  en: helicopter
  es: helicóptero
  fr: hélicoptère
  it: elicottero
  nl: helikopter
  pl: śmigłowiec, helikopter
  broader: aircraft

heliport:
  de: Hubschrauberlandeplatz
  en: heliport, helipad
  es: helipuerto
  fr: héliport, hélistation
  it: eliporto, elisuperficie
  nl: helihaven
  pl: lądowisko

runway:
  de: Landebahn, Startbahn
  en: runway
  es: pista de aterrizaje
  fr: piste d'atterrissage
  it: pista di atterraggio
  nl: landingsbaan, startbaan
  pl: pas startowy
  see: airport

glider:
  de: Segelflugzeug
  en: glider
  es: vuelo sin motor
  fr: vol à voile
  it: aliante
  nl: zweefvliegtuig
  pl: szybowiec
  broader: aircraft

shipwreck:
  de: Schiffswrack
  en: shipwreck
  es: pecio, naufragio
  fr: naufrage
  it: naufragio
  nl: scheepswrak
  pl: wrak statku
  see: marine accident

slipway:
  de: Slipanlage
  en: slipway, boat ramp
  es: rampa de varada
  fr: cale de mise à l'eau
  it: scivolo di alaggio
  nl: trailerhelling, boothelling
  pl: pochylnia dla łodzi

anchorage:
  bg: котвена стоянка
  de: Ankerplatz
  en: anchorage
  es: fondeadero
  fr: zone de mouillage
  it: zona di ancoraggio
  nl: ankerplaats
  pl: kotwicowisko
  pt: ancoradouro

breakwater:
  de: Wellenbrecher
  en: breakwater
  es: rompeolas
  fr: brise-lames
  it: frangiflutti
  nl: golfbreker
  pl: falochron

houseboat:
  de: Hausboot
  en: houseboat
  es: casa flotante
  fr: bateau-logement
  it: casa galleggiante
  nl: woonboot, woonschip
  pl: barka mieszkalna
  broader: boat

tugboat:
  de: Schleppschiff
  en: tugboat
  es: remolcador
  fr: bateau remorqueur
  it: rimorchiatore
  nl: sleepboot
  pl: holownik
  broader: ship

dredging:
  de: Nassbaggerung
  en: dredging
  es: dragado
  fr: dragage
  it: dragaggio
  nl: baggeren, baggerwerk
  pl: prace pogłębiarskie
  see: seaport
  see de: Baggergut

traffic mirror:
  de: Verkehrsspiegel
  en: traffic mirror
  es: espejo de tráfico
  fr: miroir routier
  it: specchio stradale
  nl: verkeersspiegel
  pl: lustro drogowe

dropped kerb:
  de: Bordsteinabsenkung
  en: dropped kerb, curb ramp
  es: rebaje de acera
  fr: abaissement de trottoir
  it: scivolo per disabili
  nl: verlaagde stoeprand
  pl: obniżony krawężnik
  broader: kerb

wheelchair ramp:
  de: Rollstuhlrampe
  en: wheelchair ramp
  es: rampa de acceso
  fr: rampe d'accès
  it: rampa per disabili
  nl: rolstoelhelling
  pl: podjazd dla wózków
  sv: rullstolsramp
  see: accessibility
  broader: accessibility

hard shoulder:
  de: Standstreifen, Seitenstreifen
  en: hard shoulder, emergency lane
  es: carril de emergencia, arcén
  fr: bande d'arrêt d'urgence
  it: corsia di emergenza
  nl: vluchtstrook, pechstrook
  pl: pas awaryjny
  see: roadside verge

central reservation:
  de: Mittelstreifen
  en: central reservation, median strip
  es: mediana de la calzada
  fr: terre-plein central
  it: spartitraffico
  nl: middenberm
  pl: pas rozdziału

slip road:
  de: Autobahnausfahrt, Anschlussstelle
  en: slip road, motorway exit
  es: salida de autopista
  fr: bretelle d'autoroute
  it: svincolo
  nl: afrit
  pl: zjazdy z autostrady
  sv: motorvägsavfart
  see: motorway, motorway junction

variable message sign:
  de: Wechselverkehrszeichen
  en: variable message sign
  es: panel de mensaje variable
  fr: panneau à message variable
  it: pannello a messaggio variabile, pannelli a messaggio variabile
  nl: matrixbord
  pl: znak zmiennej treści
  see: information board
  broader: traffic sign

emergency telephone:
  de: Notrufsäule
  en: emergency telephone, emergency call box
  es: poste SOS
  fr: borne d'appel d'urgence
  it: colonnina SOS
  nl: praatpaal
  pl: kolumna alarmowa

road salt:
  de: Streusalz
  en: road salt
  es: sal de deshielo, sal para nieve
  fr: sel de déneigement
  it: sale antighiaccio
  nl: strooizout
  pl: sól drogowa
  see: road maintenance

private road:
  de: Privatstraße, Privatweg
  en: private road
  es: calle privada
  fr: voie privée
  it: strada privata
  nl: privéweg
  pl: droga prywatna
  broader: road

towpath:
  de: Treidelpfad, Leinpfad
  en: towpath
  es: camino de sirga
  fr: chemin de halage
  it: alzaia
  nl: jaagpad
  pl: ścieżka holownicza

seafront promenade:
  de: Strandpromenade, Uferpromenade
  en: seafront promenade, esplanade
  es: paseo marítimo
  fr: front de mer
  it: lungomare
  nl: strandboulevard
  pl: promenada

wayside cross:
  de: Wegkreuz
  en: wayside cross
  es: cruz de término
  fr: croix de chemin
  it: croce viaria
  nl: wegkruis
  pl: krzyż przydrożny
  see: chapel, wayside shrine
  broader: monument

wayside shrine:
  de: Bildstock
  en: wayside shrine
  es: humilladero
  fr: oratoire
  it: edicola votiva
  nl: veldkapel
  pl: kapliczka
  see: wayside cross
  broader: monument

sundial:
  de: Sonnenuhr
  en: sundial
  es: reloj de sol
  fr: cadran solaire
  it: orologio solare
  nl: zonnewijzer
  pl: zegar słoneczny

wash house:
  de: Waschhaus
  en: wash house
  es: lavadero público
  fr: lavoir
  it: lavatoio
  nl: wasplaats
  pl: pralnia publiczna

public bookcase:
  de: Bücherschrank
  en: public bookcase, little free library
  es: punto de intercambio de libros
  fr: boîte à livres
  it: casetta dei libri
  nl: minibieb, boekenruilkast
  pl: biblioteczka plenerowa
  see: library

bus fleet:
  de: Busflotte
  en: bus fleet
  es: flota de autobuses
  fr: parc de bus
  it: parco autobus
  nl: busvloot
  pl: tabor autobusowy
  broader: vehicle fleet

low-floor vehicle:
  de: Niederflurbus, Niederflurfahrzeug
  en: low-floor vehicle
  es: piso bajo
  fr: plancher bas
  it: pianale ribassato
  nl: lagevloerbus
  pl: pojazd niskopodłogowy

replacement bus:
  da: togbus
  de: Schienenersatzverkehr
  en: replacement bus
  es: autobús sustitutorio
  fr: bus de substitution
  hu: pótlóbusz, vonatpótló busz
  it: autobus sostitutivo
  nl: vervangend vervoer
  pl: komunikacja zastępcza
  sv: ersättningsbuss
  see: public transport disruption, traffic information, detour
  broader: bus

narrow-gauge railway:
  de: Schmalspurbahn
  en: narrow-gauge railway
  es: vía estrecha
  fr: voie étroite
  it: scartamento ridotto
  nl: smalspoor
  pl: kolej wąskotorowa
  broader: railway

rack railway:
  de: Zahnradbahn
  el: οδοντωτός
  en: rack railway, cog railway
  es: tren cremallera
  fr: train à crémaillère
  it: ferrovia a cremagliera
  nl: tandradbaan
  pl: kolej zębata
  broader: railway

signal box:
  de: Stellwerk
  en: signal box
  es: enclavamiento ferroviario
  fr: poste d'aiguillage
  it: cabina di manovra
  nl: seinhuis
  pl: nastawnia

derailment:
  de: Entgleisung
  en: derailment
  es: descarrilamiento
  fr: déraillement
  it: deragliamento
  nl: ontsporing
  pl: wykolejenie
  see: railway accident

hit-and-run:
  de: Fahrerflucht, Unfallflucht
  en: hit-and-run
  es: atropello con fuga
  fr: délit de fuite
  it: pirata della strada
  nl: vluchtmisdrijf
  pl: ucieczka z miejsca wypadku
  see: traffic accident
  broader: traffic offence

accident black spot:
  de: Unfallschwerpunkt, Unfallhäufungsstelle
  en: accident black spot
  es: tramo de concentración de accidentes, puntos negros
  fr: zone accidentogène
  it: tratta ad alta incidentalità
  nl: ongevallenconcentratie
  pl: czarny punkt
  see: traffic accident, road safety

vehicle breakdown:
  de: Autopanne
  en: vehicle breakdown
  es: avería de vehículo
  fr: panne de voiture
  it: guasto al veicolo
  nl: autopech
  pl: awaria pojazdu
  see: car repair, roadside assistance

roadside assistance:
  da: vejhjælp
  de: Pannenhilfe
  en: roadside assistance, breakdown service
  es: asistencia en carretera
  fi: tiepalvelu
  fr: dépannage automobile
  it: soccorso stradale
  nl: pechhulp, wegenwacht
  pl: pomoc drogowa
  see: vehicle breakdown, car repair, car parts

child car seat:
  de: Kindersitz
  en: child car seat
  es: silla infantil
  fr: siège auto
  it: seggiolino auto
  nl: autostoeltje
  pl: fotelik samochodowy

pushchair:
  de: Kinderwagen
  en: pushchair, pram, stroller
  es: carrito de bebé
  fr: poussette
  it: passeggino
  nl: kinderwagen
  pl: wózek dziecięcy

horse-drawn carriage:
  de: Pferdekutsche, Fiaker
  en: horse-drawn carriage
  es: coche de caballos
  fr: calèche
  it: carrozza a cavalli
  nl: paardenkoets
  pl: dorożka

snowmobile:
  de: Motorschlitten, Schneemobil
  en: snowmobile
  es: moto de nieve
  fr: motoneige
  it: motoslitta
  nl: sneeuwscooter
  pl: skuter śnieżny
  broader: vehicle

jet ski:
  de: Wassermotorrad, Jetski
  en: jet ski
  es: moto acuática
  fr: scooter des mers
  it: moto d'acqua
  nl: waterscooter
  pl: skuter wodny

hot-air balloon:
  de: Heißluftballon
  en: hot-air balloon
  es: globo aerostático
  fr: montgolfière
  it: mongolfiera
  nl: luchtballon
  pl: balon na ogrzane powietrze
  broader: aircraft

bird strike:
  de: Vogelschlag
  en: bird strike
  es: choque con aves
  fr: péril aviaire
  it: impatto con volatili
  nl: vogelaanvaring
  pl: zderzenie z ptakami

night flight:
  de: Nachtflug, Nachtflüge
  en: night flight
  es: vuelo nocturno
  fr: vol de nuit
  it: volo notturno
  nl: nachtvlucht
  pl: loty nocne
  broader: flight

oil tanker:
  de: Tankschiff
  en: oil tanker
  es: buque petrolero
  fr: navire pétrolier
  it: petroliera, nave cisterna
  nl: olietanker
  pl: tankowiec
  broader: ship

icebreaker:
  de: Eisbrecher
  en: icebreaker
  es: rompehielos
  fr: brise-glace
  it: rompighiaccio
  nl: ijsbreker
  pl: lodołamacz
  broader: ship

shipping lane:
  de: Fahrrinne, Fahrwasser
  en: shipping lane, fairway
  es: canal de navegación
  fr: chenal
  it: canale di navigazione
  nl: vaargeul
  pl: tor wodny
  see: ship traffic

ballast water:
  de: Ballastwasser
  en: ballast water
  es: agua de lastre
  fr: eaux de ballast
  it: acque di zavorra
  nl: ballastwater
  pl: wody balastowe

isochrone:
  de: Isochrone
  en: isochrone
  es: isócrona
  fr: isochrone
  it: isocrona
  nl: isochroon
  pl: izochrona
  see: travel time

reverse logistics:
  de: Rückführungslogistik
  en: reverse logistics
  es: logística inversa
  fr: logistique inverse
  it: logistica inversa
  nl: retourlogistiek
  pl: logistyka zwrotna
  see: logistics, returns
  broader: logistics

van hire:
  de: Transporter mieten
  en: van hire
  es: alquiler de furgonetas
  fr: location utilitaire
  it: noleggio furgone
  nl: bestelwagen huren
  pl: wynajem busów
  see: car rental
  broader: car rental

last mile:
  de: letzte Meile
  en: last mile
  es: última milla
  fr: dernier kilomètre
  it: ultimo miglio
  nl: last mile
  pl: ostatnia mila
  see: delivery
  broader: delivery

shipment tracking:
  de: Sendungsverfolgung
  en: shipment tracking, track parcel, parcel tracking, track and trace
  es: seguimiento de envíos
  fr: suivi de colis
  it: tracciamento spedizioni
  nl: track and trace, pakket volgen
  pl: śledzenie przesyłek
  see: parcel, vehicle tracking

self storage:
  de: Selfstorage
  en: self storage, storage unit
  es: trastero
  fr: garde-meuble
  it: self storage
  nl: opslagruimte huren
  pl: self storage
  see: warehouse

electronic toll collection:
  de: elektronische Maut
  en: electronic toll collection
  es: telepeaje
  fr: télépéage
  it: telepedaggio, Telepass
  nl: elektronische tolheffing
  pl: elektroniczny pobór opłat
  see: toll
  broader: toll

transport model:
  de: Verkehrsmodell
  en: transport model, traffic model
  es: modelo de transporte
  fi: liikennemalli
  fr: modèle de trafic
  it: modello di traffico
  nl: verkeersmodel
  pl: model ruchu
  sv: trafikmodell
  see: transport planning, traffic forecast
  broader: transport planning

winter tyres:
  bg: зимни гуми
  cs: zimní pneu
  da: vinterdæk
  de: Winterreifen
  en: winter tyres
  es: neumáticos de invierno
  et: talverehvid
  fi: talvirenkaat
  fr: pneu hiver, pneus neige
  hr: zimske gume
  hu: téli gumi
  it: gomme invernali
  nl: winterbanden
  pl: opony zimowe
  ro: anvelope de iarnă
  sk: zimné pneu
  sl: zimske gume
  sv: vinterdäck
  see: tyre
  broader: tyre

transport strike:
  de: Bahnstreik
  en: train strike, bus strike
  es: huelga de trenes, huelga de metro
  fr: grève des transports, grève SNCF
  it: sciopero treni, sciopero mezzi
  nl: treinstaking
  pl: strajk kolejarzy
  see: public transport disruption
  broader: public transport disruption

aerospace:
  de: Luft- und Raumfahrt
  en: aerospace
  es: aeroespacial, industria aeroespacial
  fr: aérospatial
  it: aerospazio, aerospaziale
  nl: lucht- en ruimtevaart
  pl: lotnictwo i kosmonautyka
  pt: aeroespacial
  see: space industry

seat reservation:
  bg: резервация на място
  cs: místenka
  da: pladsreservation
  de: Sitzplatzreservierung
  en: seat reservation
  es: reserva de asiento
  et: istekoha broneerimine
  fi: paikkavaraus
  fr: réservation de place
  hr: rezervacija sjedala
  hu: helyjegy
  it: prenotazione posto
  lt: vietos rezervavimas
  lv: sēdvietas rezervācija
  nl: zitplaatsreservering
  pl: miejscówka
  pt: reserva de lugar
  ro: rezervare loc
  sk: miestenka
  sl: rezervacija sedeža
  sv: platsreservation
  see: train ticket

transport card:
  de: Nahverkehrskarte
  en: transport card
  es: tarjeta de transporte
  fi: matkakortti
  fr: carte de transport
  it: tessera di trasporto
  lt: transporto kortelė
  nl: ov-chipkaart
  pl: karta miejska
  ro: card de transport
  sv: resekort
  see: travel ticket, season ticket
  broader: travel ticket

floating car data:
  de: Floating Car Data
  en: floating car data
  es: datos de vehículos flotantes
  fr: données de véhicules traceurs
  it: floating car data
  nl: floating car data
  pl: dane z pojazdów sondujących
  see: mobility data, traffic sensor
  broader: mobility data

plug-in hybrid:
  da: pluginhybrid
  de: Plug-in-Hybrid
  en: plug-in hybrid
  es: híbrido enchufable
  fi: ladattava hybridi
  fr: hybride rechargeable
  it: ibrida plug-in
  nl: plug-inhybride
  pl: hybryda plug-in
  pt: híbrido plug-in
  ro: hibrid plug-in
  sv: laddhybrid
  see: hybrid car, electric vehicle
  broader: hybrid car

wallbox:
  da: ladeboks
  de: Wallbox
  en: wallbox
  es: wallbox
  fr: wallbox
  it: wallbox
  nl: wallbox
  pl: wallbox
  sv: laddbox
  see: charging station
  broader: charging station
