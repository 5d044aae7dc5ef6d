# Nature, environment, farming, food and maps: everyday words. See ../../../compile.c.

air:
  de: Luft
  en: air
  es: aire
  fr: air
  it: aria
  nl: lucht
  pl: powietrze
  see: air quality

emission:
  de: Emission, Ausstoß
  en: emission
  es: emisión, emisiones
  fr: émission
  it: emissione, emissioni
  nl: uitstoot, emissie
  pl: emisja
  see: greenhouse gas, industrial emissions

dust:
  de: Staub
  en: dust
  es: polvo
  fr: poussière
  it: polveri
  nl: ?stof
  pl: pył, kurz
  see: particulate matter

ammonia:
  de: Ammoniak, NH3
  en: ammonia
  es: amoníaco, NH3
  fr: ammoniac, NH3
  it: ammoniaca, NH3
  nl: ammoniak, NH3
  pl: amoniak, NH3

nitrogen:
  de: Stickstoff
  en: nitrogen
  es: nitrógeno
  fr: azote
  it: azoto
  nl: stikstof
  pl: azot
  see: nitrate

phosphorus:
  de: Phosphor
  en: phosphorus
  es: fósforo
  fr: phosphore
  it: fosforo
  nl: fosfor
  pl: fosfor
  see: phosphate

phosphate:
  de: Phosphat
  en: phosphate
  es: fosfato
  fr: phosphate
  it: fosfati
  nl: fosfaat
  pl: fosforany
  see: phosphorus

mercury:
  de: Quecksilber
  en: mercury
  es: mercurio
  fr: mercure
  it: mercurio
  nl: kwik
  pl: rtęć
  see: heavy metals

lead metal:
  de: Blei
  en: lead metal, ?lead
  es: plomo
  fr: plomb
  it: piombo
  nl: lood
  pl: ołów, ołowiu
  see: heavy metals

arsenic:
  de: Arsen
  en: arsenic
  es: arsénico
  fr: arsenic
  it: arsenico
  nl: arseen
  pl: arsen
  see: heavy metals

cadmium:
  de: Cadmium
  en: cadmium
  es: cadmio
  fr: cadmium
  it: cadmio
  nl: cadmium
  pl: kadm
  see: heavy metals

radon:
  de: Radon
  en: radon
  es: radón
  fr: radon
  it: radon
  nl: radon
  pl: radon
  see: radiation

oxygen:
  de: Sauerstoff
  en: oxygen
  es: oxígeno
  fr: oxygène
  it: ossigeno
  nl: zuurstof
  pl: tlen
  see: dissolved oxygen

acidity:
  de: pH-Wert, Säuregrad
  en: acidity, pH
  es: acidez, pH
  fr: acidité, pH
  it: acidità, pH
  nl: zuurtegraad, zuurgraad, pH
  pl: kwasowość, odczyn, pH

glyphosate:
  de: Glyphosat
  en: glyphosate
  es: glifosato
  fr: glyphosate
  it: glifosato
  nl: glyfosaat
  pl: glifosat
  see: pesticide

herbicide:
  de: Herbizid
  en: herbicide, weedkiller
  es: herbicida
  fr: herbicide, désherbant
  it: erbicidi, diserbanti
  nl: herbicide, onkruidverdelger
  pl: herbicydy
  see: pesticide

insecticide:
  de: Insektizid
  en: insecticide
  es: insecticida
  fr: insecticide
  it: insetticidi
  nl: insecticide
  pl: insektycydy
  see: pesticide

fungicide:
  de: Fungizid
  en: fungicide
  es: fungicida
  fr: fongicide
  it: fungicidi
  nl: fungicide
  pl: fungicydy
  see: pesticide

microplastics:
  de: Mikroplastik
  en: microplastics
  es: microplásticos
  fr: microplastiques
  it: microplastiche
  nl: microplastics
  pl: mikroplastik
  see: plastic waste

coliform bacteria:
  de: Kolibakterien
  en: coliform bacteria
  es: coliformes
  fr: coliformes
  it: coliformi
  nl: colibacteriën
  pl: bakterie coli
  see: E. coli

E. coli:
  de: E. coli
  en: E. coli, Escherichia coli
  es: E. coli
  fr: E. coli
  it: Escherichia coli
  nl: E. coli
  pl: E. coli
  see: coliform bacteria

blue-green algae:
  de: Blaualgen, Cyanobakterien
  en: blue-green algae, cyanobacteria
  es: cianobacterias
  fr: cyanobactéries
  it: cianobatteri
  nl: blauwalg, cyanobacteriën
  pl: sinice
  see: algae

monitoring station:
  de: Messstation, Messstelle, Messpunkt
  en: monitoring station, measuring station
  es: estación de medición, estación de control, punto de muestreo
  fr: station de mesure, point de mesure
  it: stazione di monitoraggio, centralina, stazione di misura, stazione di rilevamento
  nl: meetstation, meetpunt, meetlocatie, meetplaats
  pl: stacja pomiarowa, punkt pomiarowy
  see: environmental monitoring

water sample:
  de: Wasserprobe
  en: water sample
  es: muestra de agua
  fr: échantillon d'eau
  it: campione d'acqua
  nl: watermonster, waterstaal
  pl: próbka wody
  see: water quality

water pollution:
  de: Wasserverschmutzung, Gewässerverschmutzung
  en: water pollution
  es: contaminación del agua
  fr: pollution de l'eau
  it: inquinamento idrico, inquinamento delle acque
  nl: waterverontreiniging, watervervuiling
  pl: zanieczyszczenie wody
  see: water quality

effluent discharge:
  de: Abwassereinleitung, Einleitstelle
  en: effluent discharge
  es: vertidos
  fr: rejets d'eaux usées
  it: scarichi idrici, ?scarichi
  nl: lozing, lozingspunt
  pl: zrzut ścieków
  see: wastewater

air pressure:
  de: Luftdruck
  en: air pressure, atmospheric pressure
  es: presión atmosférica
  fr: pression atmosphérique
  it: pressione atmosferica
  nl: luchtdruk
  pl: ciśnienie atmosferyczne

thunderstorm:
  de: Gewitter
  en: thunderstorm
  es: tormenta eléctrica, tormenta
  fr: orage
  it: ?temporale
  nl: onweer
  pl: burza
  see: lightning strike, storm

tornado:
  de: Tornado, Windhose
  en: tornado
  es: tornado
  fr: tornade
  it: tromba d'aria, tornado
  nl: windhoos, tornado
  pl: trąba powietrzna, tornado
  see: storm

hurricane:
  de: Orkan, Hurrikan
  en: hurricane
  es: huracán
  fr: ouragan
  it: uragano
  nl: orkaan
  pl: huragan, orkan
  see: storm

wind speed:
  de: Windgeschwindigkeit, Windstärke
  en: wind speed
  es: velocidad del viento
  fr: vitesse du vent
  it: velocità del vento
  nl: windsnelheid, windkracht
  pl: prędkość wiatru, siła wiatru
  see: wind

wind gust:
  de: Windböe, Böen
  en: wind gust, gust
  es: racha de viento, ráfaga
  fr: rafale
  it: raffica, raffiche
  nl: windstoot, windstoten
  pl: porywy wiatru
  see: wind

sunshine duration:
  de: Sonnenstunden, Sonnenscheindauer, Sonnenschein
  en: sunshine duration, sunshine hours, sunshine
  es: horas de sol, insolación
  fr: ensoleillement
  it: ore di sole, eliofania, soleggiamento
  nl: zonuren, zonneschijnduur, zonneschijn
  pl: usłonecznienie
  see: solar radiation

ultraviolet:
  de: UV-Strahlung
  en: ultraviolet, UV
  es: radiación ultravioleta
  fr: ultraviolet
  it: raggi UV, ultravioletta
  nl: uv-straling
  pl: promieniowanie UV

sun:
  de: Sonne
  en: sun
  es: sol
  fr: soleil
  it: ?sole
  nl: zon
  pl: słońce
  see: solar radiation

moon:
  de: Mond
  en: moon
  es: luna
  fr: lune
  it: luna
  nl: maan
  pl: księżyc

shade:
  de: Schatten, Verschattung
  en: shade, shadow
  es: sombra
  fr: ombre, ombrage
  it: ombra, ombreggiamento
  nl: schaduw
  pl: cień, zacienienie

cold weather:
  de: Kälte, kalt
  en: cold weather, ?cold
  es: frío
  fr: froid
  it: freddo
  nl: kou, koude
  pl: zimno, chłód
  see: cold wave, frost

frost day:
  de: Frosttag
  en: frost day
  es: días de helada
  fr: jours de gel
  it: giorni di gelo
  nl: vorstdagen
  pl: dni mroźne
  see: frost

rainy day:
  de: Regentag, Niederschlagstag
  en: rainy day
  es: días de lluvia
  fr: jours de pluie
  it: giorni di pioggia, giorni piovosi
  nl: regendagen, neerslagdagen
  pl: dni z opadem, dni deszczowe
  see: precipitation

dry:
  de: trocken
  en: dry
  es: seco
  fr: ?sec
  it: secco, asciutto
  nl: droog, droge
  pl: suchy

wet:
  de: nass, feucht
  en: wet
  es: húmedo, mojado
  fr: humide
  it: bagnato, ?umido
  nl: nat, natte, vochtig
  pl: mokry, wilgotny

atmosphere:
  de: Atmosphäre
  en: atmosphere
  es: atmósfera
  fr: atmosphère
  it: atmosfera
  nl: atmosfeer
  pl: atmosfera

permafrost:
  de: Permafrost
  en: permafrost
  es: permafrost
  fr: pergélisol
  it: permafrost
  nl: permafrost
  pl: wieczna zmarzlina

sea ice:
  de: Meereis
  en: sea ice
  es: hielo marino
  fr: banquise
  it: ghiaccio marino
  nl: zee-ijs
  pl: lód morski

tide:
  de: Gezeiten, Tide, Ebbe und Flut
  en: tide, tides
  es: marea
  fr: marée
  it: marea, maree
  nl: getij, getijden, eb en vloed
  pl: pływy
  see: tide gauge, sea level

sea wave:
  de: Seegang, Wellen
  en: sea wave, ?waves
  es: oleaje, olas
  fr: houle, ?vagues
  it: moto ondoso, ?onde, ondametrico
  nl: golven
  pl: falowanie, ?fale
  see: wave height

wave height:
  de: Wellenhöhe
  en: wave height
  es: altura de ola
  fr: hauteur des vagues
  it: altezza d'onda
  nl: golfhoogte
  pl: wysokość fal
  see: sea wave

bay:
  de: Bucht
  en: bay, gulf
  es: bahía, golfo
  fr: baie, golfe
  it: baia, golfo
  nl: baai
  pl: zatoka

North Sea:
  de: Nordsee
  en: North Sea
  es: mar del Norte
  fr: mer du Nord
  it: Mare del Nord
  nl: Noordzee
  pl: Morze Północne

Baltic Sea:
  de: Ostsee
  en: Baltic Sea
  es: mar Báltico
  fr: mer Baltique
  it: Mar Baltico
  nl: Oostzee
  pl: Bałtyk, Morze Bałtyckie

Mediterranean:
  de: Mittelmeer
  en: Mediterranean
  es: Mediterráneo
  fr: Méditerranée
  it: Mediterraneo
  nl: Middellandse Zee
  pl: Morze Śródziemne

Atlantic:
  de: Atlantik
  en: Atlantic
  es: Atlántico
  fr: Atlantique
  it: Atlantico
  nl: Atlantische Oceaan
  pl: Atlantyk

Adriatic:
  de: Adria
  en: Adriatic
  es: Adriático
  fr: Adriatique
  it: Adriatico
  nl: Adriatische Zee
  pl: Adriatyk

Alps:
  de: Alpen
  en: Alps
  es: Alpes
  fr: Alpes
  it: Alpi
  nl: Alpen
  pl: Alpy
  see: mountain

Pyrenees:
  de: Pyrenäen
  en: Pyrenees
  es: Pirineos
  fr: Pyrénées
  it: Pirenei
  nl: Pyreneeën
  pl: Pireneje

Rhine:
  de: Rhein
  en: Rhine
  es: Rin
  fr: Rhin
  it: Reno
  nl: Rijn
  pl: ?Ren

Danube:
  de: Donau
  en: Danube
  es: Danubio
  fr: Danube
  it: Danubio
  nl: Donau
  pl: Dunaj

Vistula:
  de: Weichsel
  en: Vistula
  es: Vístula
  fr: Vistule
  it: Vistola
  nl: Wisła
  pl: Wisła

Scheldt:
  de: Schelde
  en: Scheldt
  es: Escalda
  fr: Escaut
  it: Schelda
  nl: Schelde
  pl: Skalda

Meuse:
  de: Maas
  en: Meuse
  es: Mosa
  fr: Meuse
  it: Mosa
  nl: Maas
  pl: Moza

brook:
  de: Bach, Bäche
  en: brook, creek, ?stream
  es: arroyo
  fr: ruisseau
  it: torrente, ruscello
  nl: beek, beken
  pl: potok, strumień
  see: watercourse, river

watercourse:
  de: Fließgewässer, Wasserlauf, Wasserläufe
  en: watercourse
  es: curso de agua
  fr: cours d'eau
  it: corso d'acqua, corsi d'acqua
  nl: waterloop, waterlopen, watergang
  pl: ciek, ciek wodny
  see: river, hydrography

catchment:
  de: Flusseinzugsgebiet, Einzugsgebiet
  en: catchment, river basin, watershed
  es: cuenca hidrográfica, cuenca
  fr: bassin versant
  it: bacino idrografico, bacini idrografici
  nl: stroomgebied, ?bekken
  pl: zlewnia, dorzecze

floodplain:
  de: Überschwemmungsgebiet, Aue, Überflutungsfläche
  en: floodplain, flood zone
  es: zona inundable, llanura de inundación
  fr: zone inondable
  it: aree inondabili, aree allagabili, golena, fasce fluviali, aree esondabili
  nl: overstromingsgebied, uiterwaard, overstromingsgevoelig, overstroombaar
  pl: teren zalewowy, obszar zalewowy
  see: flood, flooded areas

flooded areas:
  de: überflutete Flächen
  en: flooded areas
  es: zonas inundadas
  fr: zones inondées
  it: aree alluvionate
  nl: overstroomde gebieden
  pl: tereny zalane
  see: floodplain

flood protection:
  de: Hochwasserschutz, Hochwasserschutzanlage
  en: flood protection, flood defence
  es: protección contra inundaciones
  fr: protection contre les crues
  it: difesa idraulica
  nl: waterkering, waterveiligheid
  pl: ochrona przeciwpowodziowa
  see: dyke, flood

water board:
  de: Wasserverband
  en: water board
  es: confederación hidrográfica
  fr: agence de l'eau
  it: autorità di bacino
  nl: waterschap, hoogheemraadschap
  pl: spółka wodna, Wody Polskie

fresh water:
  de: Süßwasser
  en: fresh water, freshwater
  es: agua dulce
  fr: eau douce
  it: acqua dolce, acque dolci
  nl: zoetwater, zoet water
  pl: woda słodka, słodkowodny

seawater:
  de: Meerwasser
  en: seawater
  es: agua de mar
  fr: eau de mer
  it: acqua di mare, acque marine
  nl: zeewater
  pl: woda morska

groundwater level:
  de: Grundwasserstand, Grundwasserspiegel
  en: groundwater level, water table
  es: nivel freático, nivel piezométrico
  fr: niveau piézométrique
  it: livello di falda, soggiacenza
  nl: grondwaterstand, grondwaterpeil
  pl: poziom wód gruntowych
  see: groundwater, piezometer

mud:
  de: Schlamm
  en: mud
  es: lodo, fango
  fr: boue
  it: fango, fanghi
  nl: modder
  pl: błoto
  see: silt

silt:
  de: Schlick, Schluff
  en: silt
  es: limo
  fr: limon
  it: limo
  nl: slib
  pl: muł
  see: mud

septic tank:
  de: Klärgrube
  en: septic tank
  es: fosa séptica
  fr: fosse septique
  it: fossa settica, fossa biologica
  nl: septische put, septic tank
  pl: szambo, zbiornik bezodpływowy

marsh:
  de: Sumpf, Sümpfe
  en: marsh, swamp
  es: ciénaga, marjal
  fr: marais
  it: palude
  nl: moeras
  pl: bagno, bagien
  see: wetland

bog:
  de: Moor, Hochmoor
  en: bog, peatland
  es: turbera
  fr: tourbière
  it: torbiera
  nl: veengebied, hoogveen
  pl: torfowisko
  see: peat, wetland

hill:
  de: Hügel
  en: hill
  es: colina, cerro
  fr: colline
  it: collina
  nl: heuvel
  pl: wzgórze, pagórek

mountain peak:
  de: Berggipfel, Gipfel
  en: mountain peak, ?summit
  es: cima, ?cumbre, ?pico
  fr: ?sommet
  it: vetta, vette
  nl: bergtop
  pl: szczyt górski, ?szczyt
  see: mountain

lowland:
  de: Tiefland, Flachland
  en: lowland
  es: llanura
  fr: plaine
  it: pianura
  nl: laagland, laagvlakte
  pl: nizina, równina

plateau:
  de: Hochebene
  en: plateau
  es: meseta
  fr: plateau
  it: altopiano
  nl: hoogvlakte
  pl: płaskowyż, wyżyna

desert:
  de: Wüste
  en: desert
  es: desierto
  fr: désert
  it: deserto
  nl: woestijn
  pl: pustynia

desertification:
  de: Wüstenbildung
  en: desertification
  es: desertificación
  fr: désertification
  it: desertificazione
  nl: woestijnvorming
  pl: pustynnienie

terrain:
  de: Gelände
  en: terrain
  es: ?terreno
  fr: ?terrain
  it: ?terreno
  nl: ?terrein
  pl: ?teren
  see: elevation

sand:
  de: Sand
  en: sand
  es: arena
  fr: sable
  it: sabbia
  nl: zand
  pl: piasek, piasku

rock:
  de: Gestein, Fels, ?Stein
  en: rock, stone
  es: roca, piedra
  fr: roche, ?pierre
  it: roccia, rocce, pietra
  nl: gesteente, rots, ?steen
  pl: skała, kamień
  see: lithology

subsoil:
  de: Untergrund
  en: subsoil, subsurface
  es: subsuelo
  fr: sous-sol
  it: sottosuolo
  nl: ondergrond
  pl: podłoże
  see: geology

borehole:
  de: Bohrung, Bohrloch, Bohrungen
  en: borehole, drilling
  es: sondeo, perforación
  fr: forage
  it: perforazione, sondaggi geognostici
  nl: boring, boorgat
  pl: odwiert, otwór wiertniczy

geological map:
  de: geologische Karte
  en: geological map
  es: mapa geológico
  fr: carte géologique
  it: carta geologica
  nl: geologische kaart
  pl: mapa geologiczna
  see: geology

rockfall:
  de: Steinschlag, Felssturz
  en: rockfall
  es: desprendimiento de rocas
  fr: chute de pierres, éboulement
  it: caduta massi
  nl: steenslag
  pl: obryw skalny
  see: landslide

seismic zone:
  de: Erdbebenzone
  en: seismic zone
  es: zona sísmica
  fr: zonage sismique
  it: zona sismica, classificazione sismica
  nl: aardbevingszone
  pl: strefa sejsmiczna
  see: earthquake, seismic microzonation, seismic hazard

seismic microzonation:
  de: seismische Mikrozonierung
  en: seismic microzonation
  es: microzonificación sísmica
  fr: microzonage sismique
  it: microzonazione sismica, microzonazione
  see: seismic zone

seismic hazard:
  de: Erdbebengefährdung
  en: seismic hazard
  es: peligrosidad sísmica
  fr: aléa sismique
  it: pericolosità sismica
  nl: aardbevingsgevaar
  pl: zagrożenie sejsmiczne
  see: seismic zone

natural hazard:
  de: Naturgefahr
  en: natural hazard
  es: riesgos naturales
  fr: risques naturels
  it: rischi naturali, pericoli naturali
  nl: natuurgevaren
  pl: zagrożenia naturalne
  see: disaster

hazard map:
  de: Gefahrenkarte, Risikokarte
  en: hazard map, risk map
  es: mapa de riesgo, mapa de peligrosidad
  fr: carte des aléas, carte des risques
  it: mappa di pericolosità, carta del rischio
  nl: risicokaart, gevarenkaart
  pl: mapa zagrożenia, mapa ryzyka

burnt area:
  de: Brandfläche, Waldbrandfläche
  en: burnt area, burned area
  es: superficie quemada
  fr: surface brûlée
  it: aree percorse dal fuoco, aree bruciate, catasto incendi, percorse dal fuoco, percorse da incendi, superficie bruciata
  nl: verbrande oppervlakte
  pl: pożarzysko
  see: wildfire

storm damage:
  de: Sturmschaden, Sturmschäden
  en: storm damage
  es: daños por temporal
  fr: dégâts de tempête
  it: danni da maltempo
  nl: stormschade
  pl: szkody burzowe
  see: storm

household waste:
  de: Hausmüll, Haushaltsabfälle
  en: household waste
  es: residuos domésticos
  fr: déchets ménagers, ordures ménagères
  it: rifiuti domestici
  nl: huishoudelijk afval, huisvuil
  pl: odpady domowe
  see: waste, municipal waste

municipal waste:
  de: Siedlungsabfälle
  en: municipal waste
  es: residuos urbanos, residuos municipales
  fr: déchets municipaux
  it: rifiuti urbani
  nl: stedelijk afval
  pl: odpady komunalne
  see: household waste

residual waste:
  de: Restmüll, Restabfall
  en: residual waste
  es: fracción resto
  fr: déchets résiduels
  it: indifferenziato, rifiuti indifferenziati
  nl: restafval
  pl: odpady zmieszane
  see: waste

garden waste:
  de: Grünschnitt, Grünabfall, Gartenabfälle, Grüngut
  en: garden waste, green waste
  es: restos de poda
  fr: déchets verts
  it: sfalci, rifiuti verdi
  nl: groenafval, tuinafval, snoeiafval
  pl: odpady zielone
  see: biowaste

construction waste:
  de: Bauschutt, Bauabfälle
  en: construction waste, rubble
  es: escombros, residuos de construcción
  fr: gravats, déchets de chantier
  it: macerie, rifiuti inerti
  nl: bouwafval, sloopafval, puin
  pl: gruz, odpady budowlane

industrial waste:
  de: Industrieabfälle
  en: industrial waste
  es: residuos industriales
  fr: déchets industriels
  it: rifiuti industriali
  nl: industrieel afval
  pl: odpady przemysłowe
  see: commercial waste

commercial waste:
  de: Gewerbeabfall
  en: commercial waste
  es: residuos comerciales
  fr: déchets professionnels
  it: rifiuti commerciali
  nl: bedrijfsafval
  see: industrial waste

underground container:
  de: Unterflurcontainer
  en: underground container
  es: contenedor soterrado
  fr: conteneur enterré
  it: cassonetto interrato
  nl: ondergrondse container
  pl: pojemnik podziemny
  see: waste container

litter:
  de: Vermüllung, Littering
  en: litter, littering
  es: basura abandonada
  fr: déchets sauvages
  it: rifiuti abbandonati
  nl: zwerfvuil, zwerfafval
  pl: zaśmiecanie
  see: illegal dumping

separate collection:
  de: Mülltrennung, Abfalltrennung, Getrenntsammlung
  en: separate collection, waste sorting
  es: recogida selectiva
  fr: tri sélectif, collecte sélective
  it: raccolta differenziata, differenziata
  nl: afvalscheiding, gescheiden inzameling, selectieve inzameling
  pl: segregacja odpadów, selektywna zbiórka, segregacja śmieci
  see: recycling

used batteries:
  de: Altbatterien
  en: used batteries
  es: pilas usadas
  fr: piles usagées
  it: pile esauste
  nl: lege batterijen
  pl: zużyte baterie
  see: battery bank

battery bank:
  de: Batteriesammelstelle
  en: battery bank, battery collection point
  es: contenedores de pilas
  fr: collecte des piles
  it: contenitori pile
  nl: batterijeninzameling
  pl: pojemniki na baterie
  see: used batteries

waste tyres:
  de: Altreifen
  en: waste tyres
  es: neumáticos usados
  fr: pneus usagés
  it: pneumatici fuori uso
  nl: afvalbanden
  pl: zużyte opony

cardboard:
  de: Pappe, Karton
  en: cardboard
  es: cartón
  fr: carton
  it: cartone
  nl: karton
  pl: tektura, karton
  see: waste paper

decibel:
  de: Dezibel
  en: decibel
  es: decibelios
  fr: décibel
  it: decibel
  nl: decibel
  pl: decybel
  see: noise, noise level

noise level:
  de: Lärmpegel, Schallpegel
  en: noise level, sound level
  es: nivel de ruido, nivel sonoro
  fr: niveau sonore
  it: livello sonoro
  nl: geluidsniveau
  pl: poziom hałasu
  see: decibel

noise zoning:
  de: Lärmschutzzone, Lärmschutzbereich, Lärmzone
  en: noise zoning
  es: zonificación acústica
  fr: classement sonore
  it: zonizzazione acustica, classificazione acustica, classi acustiche
  nl: geluidszone, geluidzone
  pl: strefa hałasu
  see: noise

industrial noise:
  de: Industrielärm, Gewerbelärm
  en: industrial noise
  es: ruido industrial
  fr: bruit industriel
  it: rumore industriale
  nl: industrielawaai
  pl: hałas przemysłowy
  see: noise

vibration:
  de: Erschütterung, Vibration
  en: vibration
  es: vibración
  fr: vibration
  it: vibrazioni
  nl: trillingen
  pl: drgania, wibracje

nature park:
  de: Naturpark
  en: nature park
  es: parque natural
  fr: parc naturel
  it: parco naturale, parco regionale
  nl: natuurpark, landschapspark
  pl: park krajobrazowy
  see: protected area

biosphere reserve:
  de: Biosphärenreservat
  en: biosphere reserve
  es: reserva de la biosfera
  fr: réserve de biosphère
  it: riserva della biosfera
  nl: biosfeerreservaat
  pl: rezerwat biosfery
  see: protected area

Natura 2000:
  de: Natura 2000
  en: Natura 2000
  es: Natura 2000
  fr: Natura 2000
  it: Natura 2000
  nl: Natura 2000
  pl: Natura 2000
  see: protected area, special area of conservation

special area of conservation:
  de: FFH-Gebiet
  en: special area of conservation
  es: ?LIC, ZEC
  fr: ZSC
  it: ?SIC, ZSC
  nl: habitatrichtlijngebied
  pl: obszar siedliskowy
  see: Natura 2000

bird sanctuary:
  de: Vogelschutzgebiet
  en: bird sanctuary
  es: ZEPA
  fr: réserve ornithologique, ZPS
  it: zona di protezione speciale, ZPS
  nl: vogelrichtlijngebied, vogelreservaat
  pl: ostoja ptaków
  see: protected area

marine protected area:
  de: Meeresschutzgebiet
  en: marine protected area
  es: reserva marina, área marina protegida
  fr: aire marine protégée
  it: area marina protetta
  nl: beschermd zeegebied, zeereservaat
  pl: morski obszar chroniony
  see: protected area

endangered species:
  de: bedrohte Arten, gefährdete Arten
  en: endangered species, threatened species
  es: especies amenazadas
  fr: espèces menacées
  it: specie minacciate
  nl: bedreigde soorten
  pl: gatunki zagrożone
  see: species

animal:
  de: Tier, Tiere
  en: animal
  es: animal, animales
  fr: animal, animaux
  it: animale, animali
  nl: dier, dieren
  pl: zwierzę, zwierzęta, zwierząt
  see: wildlife

nest:
  de: Nest, Nistplatz, Brutplatz
  en: nest
  es: nido de ave, nidificación
  fr: nid, nidification
  it: nidificazione
  nl: nest, broedplaats
  pl: gniazdo, gniazd
  see: breeding bird

birdwatching:
  de: Vogelbeobachtung
  en: birdwatching
  es: observación de aves
  fr: observation des oiseaux
  it: birdwatching
  nl: vogels kijken
  pl: obserwacja ptaków
  see: birds, bird hide

bird hide:
  de: Vogelbeobachtungshütte
  en: bird hide
  es: observatorio de aves
  fr: observatoire ornithologique
  it: capanno di osservazione
  nl: vogelkijkhut
  pl: czatownia
  see: birdwatching

hunting licence:
  de: Jagdschein
  en: hunting licence
  es: licencia de caza
  fr: permis de chasser
  it: licenza di caccia, tesserino venatorio
  nl: jachtakte, jachtverlof
  pl: pozwolenie na polowanie
  see: hunting

fishing licence:
  de: Angelschein, Fischereischein
  en: fishing licence
  es: licencia de pesca
  fr: carte de pêche, permis de pêche
  it: licenza di pesca
  nl: visvergunning, visverlof, vispas
  pl: karta wędkarska
  see: angling

game animals:
  de: Jagdwild, ?Wild
  en: game animals
  es: especies cinegéticas
  fr: gibier
  it: selvaggina
  nl: jachtwild
  pl: zwierzyna, zwierzęta łowne
  see: hunting

grass:
  de: Gras, Gräser
  en: grass
  es: hierba
  fr: herbe
  it: erba
  nl: gras
  pl: trawa
  see: lawn

shrub:
  de: Strauch, Sträucher
  en: shrub, bush
  es: arbusto
  fr: arbuste, buisson
  it: arbusto, cespuglio
  nl: struik, heester
  pl: krzew, krzak

tree species:
  de: Baumart
  en: tree species
  es: especie arbórea
  fr: essence d'arbre
  it: specie arborea
  nl: boomsoort
  pl: gatunek drzewa, gatunki drzew
  see: tree

tree inventory:
  de: Baumkataster, Baumbestand, Baumstandorte
  en: tree inventory, tree register
  es: inventario de arbolado
  fr: inventaire des arbres, patrimoine arboré
  it: censimento alberi, censimento arboreo, patrimonio arboreo
  nl: bomenbestand, bomeninventaris, bomenkaart
  pl: inwentaryzacja drzew
  see: tree, urban trees

urban trees:
  de: Stadtbäume
  en: urban trees
  es: arbolado urbano
  fr: arbres urbains
  it: alberi urbani
  nl: stadsbomen
  pl: drzewa miejskie
  see: tree inventory

street tree:
  de: Straßenbaum, Straßenbäume
  en: street tree
  es: arbolado viario
  fr: arbres d'alignement
  it: alberature stradali, alberate
  nl: straatbomen, laanbomen
  pl: drzewa przyuliczne
  see: tree

tree trunk:
  de: Baumstamm
  en: tree trunk
  es: tronco
  fr: tronc
  it: tronco
  nl: boomstam
  pl: pień

depaving:
  de: Entsiegelung
  en: depaving
  es: despavimentación
  fr: désimperméabilisation
  it: depavimentazione
  nl: ontharding
  pl: odbetonowanie
  see: soil sealing

deforestation:
  de: Entwaldung, Abholzung, Rodung
  en: deforestation
  es: deforestación
  fr: déforestation, déboisement
  it: deforestazione, disboscamento
  nl: ontbossing
  pl: wylesianie

bark beetle:
  de: Borkenkäfer
  en: bark beetle
  es: escolítidos
  fr: scolyte
  it: bostrico
  nl: letterzetter, schorskever
  pl: kornik
  see: forest damage

ragweed:
  de: Ambrosia
  en: ragweed
  es: ambrosía
  fr: ambroisie
  it: ambrosia
  nl: ambrosia
  pl: ambrozja

lynx:
  de: Luchs
  en: lynx
  es: lince
  fr: lynx
  it: lince
  nl: lynx
  pl: ryś

whale:
  de: Wal, Wale
  en: whale
  es: ballena
  fr: baleine
  it: balena
  nl: walvis
  pl: wieloryb
  see: marine mammals

dolphin:
  de: Delfin
  en: dolphin
  es: delfín
  fr: dauphin
  it: delfino
  nl: dolfijn
  pl: delfin
  see: marine mammals

harbour seal:
  de: Seehund
  en: harbour seal
  es: foca común
  fr: phoque veau-marin
  it: foca comune
  nl: gewone zeehond
  pl: foka pospolita
  see: marine mammals, pinniped

pinniped:
  de: Robbe
  en: pinniped, ?seals
  es: foca
  fr: phoque
  it: foca
  nl: zeehond
  pl: foka
  see: harbour seal

frog:
  de: Frosch, Frösche
  en: frog
  es: rana
  fr: grenouille
  it: rana
  nl: kikker
  pl: żaba
  see: amphibians and reptiles

snake:
  de: Schlange
  en: snake
  es: serpiente, culebra
  fr: serpent
  it: serpente
  nl: ?slangen
  pl: wąż, węże
  see: amphibians and reptiles

lizard:
  de: Eidechse
  en: lizard
  es: lagarto, lagartija
  fr: lézard
  it: lucertola
  nl: hagedis
  pl: jaszczurka
  see: amphibians and reptiles

turtle:
  de: Schildkröte
  en: turtle, tortoise
  es: tortuga
  fr: tortue
  it: tartaruga
  nl: schildpad
  pl: żółw

rat:
  de: Ratte
  en: rat
  es: rata
  fr: rat
  it: ratto, ratti
  nl: rat, ratten
  pl: szczur
  see: pest control

cockroach:
  de: Kakerlake
  en: cockroach
  es: cucaracha
  fr: cafard, blatte
  it: scarafaggio, blatte
  nl: kakkerlak
  pl: karaluch
  see: pest control

wasp:
  de: Wespe
  en: wasp
  es: avispa
  fr: guêpe
  it: vespa, vespe
  nl: wesp
  pl: osa, osy
  see: hornet

bee:
  de: Biene
  en: bee
  es: abeja
  fr: abeille
  it: ?ape, ?api
  nl: bijen
  pl: pszczoła, pszczół
  see: beekeeping, wild bee

wild bee:
  de: Wildbiene
  en: wild bee
  es: abejas silvestres
  fr: abeilles sauvages
  it: api selvatiche
  nl: wilde bijen
  pl: dzikie pszczoły
  see: bee

pollinator:
  de: Bestäuber
  en: pollinator
  es: polinizador
  fr: pollinisateur
  it: impollinatori
  nl: bestuivers
  pl: zapylacze
  see: bee

beehive:
  de: Bienenstock
  en: beehive
  es: colmena
  fr: ruche
  it: alveare, arnia
  nl: bijenkast
  pl: ule
  see: beekeeping, apiary, bee colony

bee colony:
  de: Bienenvolk, Bienenvölker
  en: bee colony
  es: colonia de abejas
  fr: colonie d'abeilles
  it: colonia di api
  nl: bijenvolk
  pl: rodziny pszczele
  see: beehive

apiary:
  de: Bienenstand
  en: apiary
  es: colmenar
  fr: rucher
  it: apiari
  nl: bijenstand
  pl: pasieka
  see: beehive

insect hotel:
  de: Insektenhotel
  en: insect hotel
  es: hotel de insectos
  fr: hôtel à insectes
  it: hotel per insetti
  nl: insectenhotel, bijenhotel
  pl: hotel dla owadów

crow:
  de: Krähe
  en: crow
  es: corneja
  fr: corneille
  it: cornacchia
  nl: kraai
  pl: wrona

crane bird:
  de: Kranich
  en: common crane
  es: grulla
  fr: grue cendrée
  it: gru cenerina
  nl: kraanvogel
  pl: ?żuraw

sheep:
  de: Schaf, Schafe
  en: sheep
  es: oveja, ovino
  fr: mouton, ovin, brebis
  it: pecora, ovini
  nl: schaap, schapen
  pl: owca, owce, owiec
  see: sheep and goats

goat:
  de: Ziege
  en: goat
  es: cabra, caprino
  fr: chèvre, caprin
  it: capra, caprini
  nl: geit
  pl: koza, kóz
  see: sheep and goats

dairy cow:
  de: Milchkuh, Milchkühe, Milchvieh
  en: dairy cow
  es: vaca lechera
  fr: vache laitière
  it: vacche da latte
  nl: melkkoeien, melkvee
  pl: krowy mleczne
  see: cattle, dairy farm

dairy farm:
  de: Milchbauern, Milchviehbetrieb
  en: dairy farm
  es: explotación lechera
  fr: exploitation laitière
  it: allevamento da latte
  nl: melkveebedrijf
  pl: gospodarstwo mleczne
  see: dairy cow

calf:
  de: Kalb, Kälber
  en: calf, calves
  es: ternero
  fr: veau
  it: vitello
  nl: kalf, kalveren
  pl: cielę, cielęta
  see: cattle

chicken:
  de: Huhn, Hühner, Hähnchen
  en: chicken, hen
  es: pollo, gallina
  fr: poulet, poule
  it: pollo, galline
  nl: kip, kippen
  pl: kura, kurczak
  see: poultry, laying hens, broiler

laying hens:
  de: Legehennen
  en: laying hens
  es: gallinas ponedoras
  fr: poules pondeuses
  it: galline ovaiole
  nl: leghennen
  pl: kury nioski
  see: chicken

broiler:
  de: Masthähnchen
  en: broiler
  es: pollos de engorde
  fr: poulets de chair
  it: polli da carne
  nl: vleeskuikens
  pl: brojlery
  see: chicken

turkey bird:
  de: Pute, Truthahn
  en: turkeys
  es: pavo
  fr: dinde
  it: tacchino
  nl: kalkoen
  pl: indyk
  see: poultry

egg:
  de: Eier, ?Ei
  en: egg
  es: huevo
  fr: œuf, oeuf
  it: uovo, uova
  nl: eieren, ?ei
  pl: jaja, jajka
  see: poultry

wool:
  de: Wolle
  en: wool
  es: lana
  fr: laine
  it: lana
  nl: wol
  pl: wełna

bird flu:
  de: Vogelgrippe, Geflügelpest
  en: bird flu, avian influenza
  es: gripe aviar
  fr: grippe aviaire, influenza aviaire
  it: influenza aviaria
  nl: vogelgriep
  pl: ptasia grypa, grypa ptaków
  see: animal disease

swine fever:
  de: Schweinepest
  en: swine fever
  es: peste porcina
  fr: peste porcine
  it: peste suina
  nl: varkenspest
  pl: pomór świń
  see: animal disease, African swine fever

African swine fever:
  de: Afrikanische Schweinepest
  en: African swine fever
  es: peste porcina africana
  fr: peste porcine africaine
  it: peste suina africana
  nl: Afrikaanse varkenspest
  pl: ASF, afrykański pomór świń
  see: swine fever

grazing:
  de: Beweidung
  en: grazing
  es: pastoreo
  fr: pâturage
  it: pascolamento
  nl: begrazing, beweiding
  pl: wypas
  see: pasture

manure:
  de: Wirtschaftsdünger, ?Mist
  en: manure
  es: estiércol
  fr: fumier
  it: letame, effluenti zootecnici, effluenti di allevamento, reflui zootecnici
  nl: mest
  pl: obornik
  see: fertiliser, slurry, manure spreading

slurry:
  de: Gülle
  en: slurry
  es: purines
  fr: lisier
  it: liquami
  nl: drijfmest
  pl: gnojowica
  see: manure

manure spreading:
  de: Gülleausbringung
  en: manure spreading
  es: aplicación de purines
  fr: épandage
  it: spandimento
  nl: mest uitrijden
  see: manure

straw:
  de: Stroh
  en: straw
  es: paja
  fr: paille
  it: paglia
  nl: stro
  pl: słoma

silage:
  de: Silage
  en: silage
  es: ensilado
  fr: ensilage
  it: insilato
  nl: kuilvoer
  pl: kiszonka

sowing:
  de: Aussaat
  en: sowing
  es: siembra
  fr: semis
  it: semina
  nl: zaaien, inzaai
  pl: siew, zasiewy

horticulture:
  de: Gartenbau
  en: horticulture
  es: horticultura
  fr: horticulture
  it: orticoltura
  nl: tuinbouw
  pl: ogrodnictwo

winery:
  de: Weingut, Kellerei
  en: winery
  es: bodega
  fr: domaine viticole
  it: azienda vinicola, cantina
  nl: wijnmakerij, wijndomein
  pl: winiarnia
  see: wine

grape:
  de: Weintraube, Traube
  en: grape
  es: uva
  fr: raisin
  it: uva, uve
  nl: druif, druiven
  pl: winogrona

brewery:
  de: Brauerei
  en: brewery
  es: cervecera, fábrica de cerveza
  fr: ?brasserie
  it: birrificio
  nl: brouwerij
  pl: browar
  see: beer

hops:
  de: Hopfen
  en: hops
  es: lúpulo
  fr: houblon
  it: luppolo
  nl: ?hop
  pl: chmiel

olive oil:
  de: Olivenöl
  en: olive oil
  es: aceite de oliva
  fr: huile d'olive
  it: olio d'oliva, olio di oliva
  nl: olijfolie
  pl: oliwa
  see: olive

wheat:
  de: Weizen
  en: wheat
  es: trigo
  fr: blé, froment
  it: frumento, grano
  nl: tarwe
  pl: pszenica
  see: cereals

barley:
  de: Gerste
  en: barley
  es: cebada
  fr: orge
  it: orzo
  nl: gerst
  pl: jęczmień
  see: cereals

rye:
  de: Roggen
  en: rye
  es: centeno
  fr: seigle
  it: segale
  nl: rogge
  pl: żyto
  see: cereals

oats:
  de: Hafer
  en: oats
  es: avena
  fr: avoine
  it: avena
  nl: haver
  pl: owies, owsa
  see: cereals

maize:
  de: Mais
  en: maize, corn
  es: maíz
  fr: maïs
  it: mais, granturco
  nl: maïs
  pl: kukurydza
  see: cereals

sunflower:
  de: Sonnenblume
  en: sunflower
  es: girasol
  fr: tournesol
  it: girasole
  nl: zonnebloem
  pl: słonecznik
  see: oilseeds

soybean:
  de: Soja, Sojabohne
  en: soybean, soya
  es: soja
  fr: soja
  it: soia
  nl: soja
  pl: soja
  see: oilseeds

sugar beet:
  de: Zuckerrübe
  en: sugar beet
  es: remolacha azucarera
  fr: betterave sucrière
  it: barbabietola da zucchero
  nl: suikerbiet
  pl: burak cukrowy
  see: sugar

flax:
  de: Flachs
  en: flax
  es: lino
  fr: lin
  it: lino
  nl: vlas
  pl: ?len, lnu

hemp:
  de: Hanf, Nutzhanf
  en: hemp
  es: cáñamo
  fr: chanvre
  it: canapa
  nl: hennep
  pl: konopie

cotton:
  de: Baumwolle
  en: cotton
  es: algodón
  fr: coton
  it: cotone
  nl: katoen
  pl: bawełna

beans:
  de: Bohnen
  en: beans
  es: judías, alubias
  fr: haricots
  it: fagioli
  nl: bonen
  pl: fasola
  see: legumes

peas:
  de: Erbsen
  en: peas
  es: guisantes
  fr: pois
  it: piselli
  nl: erwten
  pl: groch, groszek
  see: legumes

lentils:
  de: ?Linsen
  en: lentils
  es: lentejas
  fr: lentilles
  it: lenticchie
  nl: linzen
  pl: soczewica
  see: legumes

chickpeas:
  de: Kichererbsen
  en: chickpeas
  es: garbanzos
  fr: pois chiches
  it: ceci
  nl: kikkererwten
  pl: ciecierzyca
  see: legumes

tomato:
  de: Tomate
  en: tomato
  es: tomate
  fr: tomate
  it: pomodoro
  nl: tomaat, tomaten
  pl: pomidor
  see: vegetables

carrot:
  de: Karotte, Möhre
  en: carrot
  es: zanahoria
  fr: carotte
  it: carota
  nl: wortelen, peen
  pl: marchew, marchwi
  see: vegetables

lettuce:
  de: Kopfsalat, Salat
  en: lettuce
  es: lechuga
  fr: laitue
  it: lattuga
  nl: sla
  pl: sałata
  see: vegetables

garlic:
  de: Knoblauch
  en: garlic
  es: ajo
  fr: ail
  it: aglio
  nl: knoflook
  pl: czosnek

bell pepper:
  de: Paprika
  en: bell pepper
  es: pimiento
  fr: poivron
  it: peperone
  nl: paprika
  pl: papryka

apple:
  de: Apfel, Äpfel
  en: apple
  es: manzana
  fr: pomme
  it: mela, mele
  nl: appel
  pl: jabłko, jabłek
  see: fruit

pear:
  de: Birne
  en: pear
  es: pera
  fr: poire
  it: pera, pere
  nl: peer, peren
  pl: gruszka, grusza
  see: fruit

cherry:
  de: Kirsche
  en: cherry
  es: cereza
  fr: cerise
  it: ciliegia, ciliegie
  nl: kers, kersen
  pl: wiśnia, czereśnia
  see: fruit

peach:
  de: Pfirsich
  en: peach
  es: melocotón
  fr: ?pêches
  it: ?pesche, ?pesco
  nl: perzik
  pl: brzoskwinia
  see: fruit

strawberry:
  de: Erdbeere
  en: strawberry
  es: fresa
  fr: fraise
  it: fragola
  nl: aardbei
  pl: truskawka, truskawek
  see: berries

raspberry:
  de: Himbeere
  en: raspberry
  es: frambuesa
  fr: framboise
  it: lampone
  nl: framboos, frambozen
  pl: malina
  see: berries

blueberry:
  de: Heidelbeere, Blaubeere
  en: blueberry
  es: arándano
  fr: myrtille
  it: mirtillo
  nl: blauwe bes, bosbes
  pl: borówka
  see: berries

oranges:
  de: Orangen, Apfelsine
  en: oranges
  es: naranja
  fr: ?orange
  it: arancia, arance
  nl: sinaasappel
  pl: pomarańcza
  see: citrus fruit

lemon:
  de: Zitrone
  en: lemon
  es: limón
  fr: citron
  it: limone
  nl: citroen
  pl: cytryna
  see: citrus fruit

almond:
  de: Mandel
  en: almond
  es: almendra, almendro
  fr: amande
  it: mandorla
  nl: amandel
  pl: migdał
  see: nuts

hazelnut:
  de: Haselnuss
  en: hazelnut
  es: avellana
  fr: noisette
  it: nocciola
  nl: hazelnoot
  pl: orzech laskowy
  see: nuts

walnut:
  de: Walnuss
  en: walnut
  es: nuez, nogal
  fr: noix
  it: noce, noci
  nl: walnoot, walnoten
  pl: orzech włoski
  see: nuts

chestnut:
  de: Kastanie
  en: chestnut
  es: castaña, castaño
  fr: châtaigne, châtaignier
  it: castagna, castagno
  nl: kastanje
  pl: kasztan

truffle:
  de: Trüffel
  en: truffle
  es: trufa
  fr: truffe
  it: tartufo
  nl: truffel
  pl: trufla

honey:
  de: Honig
  en: honey
  es: miel
  fr: miel
  it: miele
  nl: honing
  pl: miód, miodu
  see: beekeeping

cheese:
  de: Käse
  en: cheese
  es: queso
  fr: fromage
  it: formaggio, formaggi
  nl: kaas
  pl: ?ser, sery
  see: milk

butter:
  de: Butter
  en: butter
  es: mantequilla
  fr: beurre
  it: burro
  nl: boter
  pl: masło
  see: milk

yoghurt:
  de: Joghurt
  en: yoghurt, yogurt
  es: yogur
  fr: yaourt
  it: yogurt
  nl: yoghurt
  pl: jogurt
  see: milk

beef:
  de: Rindfleisch
  en: beef
  es: carne de vacuno
  fr: viande bovine
  it: carne bovina
  nl: rundvlees
  pl: wołowina
  see: meat

pork:
  de: Schweinefleisch
  en: pork
  es: carne de cerdo
  fr: viande de porc
  it: carne suina
  nl: varkensvlees
  pl: wieprzowina
  see: meat

sausage:
  de: Wurst
  en: sausage
  es: embutido, salchicha
  fr: saucisse
  it: salsiccia
  nl: worst
  pl: kiełbasa
  see: meat, cured meats

cured meats:
  de: Wurstwaren
  en: cured meats, cold cuts
  es: charcutería
  fr: charcuterie
  it: salumi
  nl: vleeswaren
  pl: wędliny
  see: sausage

ham:
  de: Schinken
  en: ham
  es: jamón
  fr: jambon
  it: prosciutto
  nl: ham
  pl: szynka
  see: meat

flour:
  de: Mehl
  en: flour
  es: harina
  fr: farine
  it: farina
  nl: meel
  pl: mąka

salt:
  de: Salz
  en: salt
  es: sal
  fr: sel
  it: ?sale
  nl: zout
  pl: sól, soli

coffee:
  de: Kaffee
  en: coffee
  es: café molido, café en grano
  fr: café moulu, café en grains
  it: caffè
  nl: koffie
  pl: kawa

tea:
  de: Tee
  en: tea
  es: ?té
  fr: ?thé
  it: ?tè
  nl: thee
  pl: herbata

juice:
  de: Saft, Fruchtsaft
  en: juice
  es: zumo
  fr: jus
  it: succo, succhi
  nl: sap, vruchtensap
  pl: sok

soft drink:
  de: Limonade, Erfrischungsgetränk
  en: soft drink
  es: refresco
  fr: soda
  it: bibita, bibite
  nl: frisdrank
  pl: napoje gazowane
  see: beverages

mineral water:
  de: Mineralwasser
  en: mineral water
  es: agua mineral
  fr: eau minérale
  it: acqua minerale, acque minerali
  nl: mineraalwater
  pl: woda mineralna

chocolate:
  de: Schokolade
  en: chocolate
  es: chocolate
  fr: chocolat
  it: cioccolato
  nl: chocolade
  pl: czekolada

salmon:
  de: Lachs
  en: salmon
  es: salmón
  fr: saumon
  it: salmone
  nl: zalm
  pl: łosoś
  see: fish

tuna:
  de: Thunfisch
  en: tuna
  es: atún
  fr: thon
  it: tonno
  nl: tonijn
  pl: tuńczyk
  see: fish

mussel:
  de: Miesmuschel
  en: mussel
  es: mejillón
  fr: moule
  it: cozze, mitili
  nl: mossel
  pl: omułek

seafood:
  de: Meeresfrüchte
  en: seafood
  es: marisco
  fr: fruits de mer
  it: frutti di mare
  nl: zeevruchten
  pl: owoce morza
  see: shellfish

shellfish:
  de: Schalentiere
  en: shellfish
  fr: coquillages
  nl: schelpdieren
  see: seafood

fishing vessel:
  de: Fischkutter, Fischereifahrzeug
  en: fishing vessel
  es: buque pesquero
  fr: navire de pêche
  it: peschereccio
  nl: vissersvaartuig
  pl: statek rybacki
  see: fishery, fishing fleet

fishing fleet:
  de: Fischereiflotte
  en: fishing fleet
  es: flota pesquera
  fr: flotte de pêche
  it: flotta peschereccia
  nl: vissersvloot
  pl: flota rybacka
  see: fishing vessel

fish landings:
  de: Anlandungen
  en: fish landings
  es: desembarques
  fr: débarquements
  it: sbarchi di pesce
  nl: visaanvoer, aanlandingen
  pl: wyładunki ryb
  see: fishery, fish catch

fish catch:
  de: Fangmenge
  en: fish catch
  es: capturas pesqueras
  fr: captures de pêche
  it: pescato
  nl: visvangst
  pl: połowy
  see: fish landings

fish auction:
  de: Fischauktion
  en: fish auction
  es: lonja
  fr: criée
  it: mercato ittico
  nl: visafslag, vismijn, visveiling
  pl: aukcja rybna

food additive:
  de: Zusatzstoff
  en: food additive
  es: aditivo alimentario
  fr: additif alimentaire
  it: additivi alimentari
  nl: E-nummers, voedseladditieven
  pl: dodatki do żywności

hectare:
  de: Hektar
  en: hectare
  es: hectárea
  fr: hectare
  it: ettaro, ettari
  nl: hectare
  pl: hektar
  see: surface area

city map:
  de: Stadtplan, Stadtkarte
  en: city map
  es: plano de la ciudad
  fr: plan de ville
  it: mappa della città, pianta della città
  nl: stadsplattegrond, stadskaart, stratenplan
  pl: plan miasta
  see: map

map scale:
  de: Maßstab
  en: map scale
  es: ?escala
  fr: ?échelle
  it: ?scala
  nl: ?schaal
  pl: skala mapy

building footprint:
  de: Hausumringe, Gebäudeumriss, Gebäudegrundriss
  en: building footprint
  es: huella de edificios
  fr: emprise des bâtiments
  it: sagome edifici
  nl: gebouwcontouren, pandcontouren
  pl: obrys budynku
  see: building

suburb:
  de: Vorort, Stadtrand, Vorstadt
  en: suburb, outskirts
  es: periferia, afueras, extrarradio
  fr: banlieue
  it: periferia, sobborgo
  nl: voorstad, buitenwijk, stadsrand
  pl: przedmieście, peryferie

air temperature:
  de: Lufttemperatur
  en: air temperature
  es: temperatura del aire
  fr: température de l'air
  it: temperatura dell'aria
  nl: luchttemperatuur
  pl: temperatura powietrza
  see: temperature

maximum temperature:
  de: Höchsttemperatur
  en: maximum temperature
  es: temperatura máxima
  fr: température maximale
  it: temperatura massima
  nl: maximumtemperatuur
  pl: temperatura maksymalna
  see: temperature

minimum temperature:
  de: Tiefsttemperatur
  en: minimum temperature
  es: temperatura mínima
  fr: température minimale
  it: temperatura minima
  nl: minimumtemperatuur
  pl: temperatura minimalna
  see: temperature

mean temperature:
  de: Durchschnittstemperatur, Mitteltemperatur
  en: mean temperature, average temperature
  es: temperatura media
  fr: température moyenne
  it: temperatura media
  nl: gemiddelde temperatuur
  pl: średnia temperatura
  see: temperature

surface temperature:
  de: Oberflächentemperatur
  en: surface temperature
  es: temperatura superficial
  fr: température de surface
  it: temperatura superficiale
  nl: oppervlaktetemperatuur
  pl: temperatura powierzchni
  see: temperature

hot day:
  de: Hitzetag
  en: hot day
  es: días de calor
  fr: jours de chaleur
  it: giorni caldi
  nl: tropische dagen, hittedagen
  pl: dni upalne
  see: heatwave

snow depth:
  de: Schneehöhe
  en: snow depth
  es: espesor de nieve
  fr: hauteur de neige
  it: altezza neve, altezza della neve
  nl: sneeuwhoogte, sneeuwdikte
  pl: grubość pokrywy śnieżnej
  see: snow

extreme weather:
  de: Extremwetter
  en: extreme weather
  es: fenómenos meteorológicos extremos
  fr: phénomènes météorologiques extrêmes
  it: eventi meteo estremi
  nl: extreem weer
  pl: ekstremalne zjawiska pogodowe
  see: storm

climate zone:
  de: Klimazone
  en: climate zone
  es: zona climática
  fr: zone climatique
  it: zona climatica
  nl: klimaatzone
  pl: strefa klimatyczna

climate plan:
  de: Klimaschutzkonzept, Klimaplan
  en: climate plan
  es: plan climático, PACES
  fr: plan climat, PCAET
  it: piano clima, PAESC
  nl: klimaatplan, klimaatactieplan
  pl: plan klimatyczny
  see: climate change

carbon:
  de: Kohlenstoff
  en: carbon
  es: carbono
  fr: carbone
  it: carbonio
  nl: koolstof
  pl: węgiel organiczny

carbon sink:
  de: Kohlenstoffsenke, Kohlenstoffspeicher
  en: carbon sink, carbon sequestration
  es: sumidero de carbono
  fr: puits de carbone
  it: assorbimento di carbonio
  nl: koolstofvastlegging
  pl: pochłanianie CO2

smoke:
  de: Rauch
  en: smoke
  es: humo
  fr: fumée
  it: ?fumo
  nl: ?rook
  pl: dym

wood smoke:
  de: Holzrauch
  en: wood smoke
  es: humo de leña
  fr: fumée de bois
  it: fumo di legna
  nl: houtrook
  see: wood burning

wood burning:
  de: Holzfeuerung
  en: wood burning
  es: quema de leña
  fr: chauffage au bois
  it: combustione di legna
  nl: houtstook
  pl: spalanie drewna
  see: wood smoke

nitrogen deposition:
  de: Stickstoffdeposition, Stickstoffeintrag
  en: nitrogen deposition
  es: deposición de nitrógeno
  fr: dépôts d'azote
  it: deposizione di azoto
  nl: stikstofdepositie
  pl: depozycja azotu
  see: nitrogen

emission inventory:
  de: Emissionskataster, Emissionsinventar
  en: emission inventory
  es: inventario de emisiones
  fr: inventaire des émissions
  it: inventario delle emissioni, inventario emissioni
  nl: emissie-inventaris, emissieregistratie
  pl: inwentaryzacja emisji
  see: emission

soil remediation:
  de: Bodensanierung, Altlastensanierung
  en: soil remediation
  es: descontaminación de suelos
  fr: dépollution des sols
  it: bonifica dei siti
  nl: bodemsanering
  pl: remediacja, rekultywacja
  see: contaminated site

soil quality:
  de: Bodenqualität, Bodengüte
  en: soil quality
  es: calidad del suelo
  fr: qualité des sols
  it: qualità del suolo
  nl: bodemkwaliteit
  pl: jakość gleby, bonitacja
  see: soil analysis

organic matter:
  de: organische Substanz
  en: organic matter
  es: materia orgánica
  fr: matière organique
  it: sostanza organica
  nl: organische stof
  pl: materia organiczna
  see: humus

permeability:
  de: Durchlässigkeit
  en: permeability
  es: permeabilidad
  fr: perméabilité
  it: permeabilità
  nl: doorlatendheid
  pl: przepuszczalność
  see: infiltration

toxic:
  de: giftig, toxisch
  en: toxic, poisonous
  es: tóxico, venenoso
  fr: toxique
  it: tossico, velenoso
  nl: giftig, toxisch
  pl: toksyczny, trujący

pesticide residues:
  de: Pestizidrückstände
  en: pesticide residues
  es: residuos de plaguicidas
  fr: résidus de pesticides
  it: residui di fitofarmaci
  nl: pesticidenresiduen
  pl: pozostałości pestycydów
  see: pesticide

sulphate:
  de: Sulfat
  en: sulphate
  es: sulfato
  fr: sulfate
  it: solfati
  nl: sulfaat
  pl: siarczany

chloride:
  de: Chlorid
  en: chloride
  es: cloruro
  fr: chlorure
  it: cloruri
  nl: chloride
  pl: chlorki

nitrite:
  de: Nitrit
  en: nitrite
  es: nitrito
  fr: nitrite
  it: nitriti
  nl: nitriet
  pl: azotyny

ammonium:
  de: Ammonium
  en: ammonium
  es: amonio
  fr: ammonium
  it: ammonio
  nl: ammonium
  pl: jon amonowy

potassium:
  de: Kalium
  en: potassium
  es: potasio
  fr: potassium
  it: potassio
  nl: kalium
  pl: potas

chromium:
  de: Chrom
  en: chromium
  es: cromo
  fr: chrome
  it: cromo
  nl: chroom
  pl: chrom
  see: heavy metals

conductivity:
  de: Leitfähigkeit
  en: conductivity
  es: conductividad
  fr: conductivité
  it: conducibilità
  nl: geleidbaarheid
  pl: przewodność

suspended solids:
  de: Schwebstoffe
  en: suspended solids
  es: sólidos en suspensión
  fr: matières en suspension
  it: solidi sospesi
  nl: zwevende stof
  pl: zawiesina

surface runoff:
  de: Oberflächenabfluss
  en: surface runoff, runoff
  es: escorrentía
  fr: ruissellement
  it: deflusso superficiale, ruscellamento
  nl: afstroming
  pl: spływ powierzchniowy
  see: stormwater

aquifer:
  de: Grundwasserleiter
  en: aquifer
  es: acuífero
  fr: aquifère
  it: acquifero, falda acquifera
  nl: watervoerende laag, aquifer
  pl: warstwa wodonośna
  see: groundwater

flash flood:
  de: Sturzflut, Sturzfluten
  en: flash flood
  es: inundación repentina
  fr: crue éclair
  it: alluvione lampo
  nl: stortvloed
  pl: powódź błyskawiczna
  see: flood, heavy rain

flood risk:
  de: Hochwasserrisiko, Hochwassergefahr
  en: flood risk
  es: riesgo de inundación
  fr: risque d'inondation
  it: rischio idraulico, rischio alluvioni, pericolosità idraulica
  nl: overstromingsrisico, overstromingsgevaar
  pl: ryzyko powodziowe, zagrożenie powodziowe
  see: flood

fire danger:
  de: Waldbrandgefahr, Brandgefahr
  en: fire danger
  es: riesgo de incendio
  fr: risque d'incendie
  it: rischio incendi
  nl: brandgevaar, natuurbrandrisico
  pl: zagrożenie pożarowe
  see: wildfire

sea level rise:
  de: Meeresspiegelanstieg
  en: sea level rise
  es: subida del nivel del mar
  fr: élévation du niveau marin
  it: innalzamento del mare
  nl: zeespiegelstijging
  pl: wzrost poziomu morza
  see: sea level

volcanic eruption:
  de: Vulkanausbruch
  en: volcanic eruption
  es: erupción volcánica
  fr: éruption volcanique
  it: eruzione
  nl: vulkaanuitbarsting
  pl: erupcja wulkanu
  see: volcano

epicentre:
  de: Epizentrum
  en: epicentre
  es: epicentro
  fr: épicentre
  it: epicentro
  nl: epicentrum
  pl: epicentrum
  see: earthquake

headland:
  de: Kap, Landzunge
  en: headland, cape
  es: ?cabo
  fr: promontoire
  it: promontorio
  nl: kaap
  pl: przylądek

archipelago:
  de: Inselgruppe, Archipel
  en: archipelago
  es: archipiélago
  fr: archipel
  it: arcipelago
  nl: archipel, eilandengroep
  pl: archipelag
  see: island

river delta:
  de: Flussdelta
  en: river delta
  es: ?delta
  fr: ?delta
  it: ?delta
  nl: rivierdelta
  pl: delta rzeki
  see: estuary

inland waters:
  de: Binnengewässer
  en: inland waters
  es: aguas continentales
  fr: eaux intérieures
  it: acque interne
  nl: binnenwateren
  pl: wody śródlądowe
  see: hydrography

Black Sea:
  de: Schwarzes Meer
  en: Black Sea
  es: mar Negro
  fr: mer Noire
  it: Mar Nero
  nl: Zwarte Zee
  pl: Morze Czarne

Arctic:
  de: Arktis
  en: Arctic
  es: Ártico
  fr: Arctique
  it: Artico
  nl: Arctisch, noordpool
  pl: Arktyka

Antarctic:
  de: Antarktis
  en: Antarctic
  es: Antártida
  fr: Antarctique
  it: Antartide
  nl: Antarctica
  pl: Antarktyda

Elbe:
  de: Elbe
  en: Elbe
  es: ?Elba
  fr: Elbe
  it: fiume Elba
  nl: Elbe
  pl: Łaba

Tiber:
  de: Tiber
  en: Tiber
  es: Tíber
  fr: Tibre
  it: Tevere
  nl: Tiber
  pl: Tyber

Moselle:
  de: Mosel
  en: Moselle
  es: Mosela
  fr: Moselle
  it: Mosella
  nl: Moezel
  pl: Mozela

Apennines:
  de: Apennin
  en: Apennines
  es: Apeninos
  fr: Apennins
  it: Appennino
  nl: Apennijnen
  pl: Apeniny

Dolomites:
  de: Dolomiten
  en: Dolomites
  es: Dolomitas
  fr: Dolomites
  it: Dolomiti
  nl: Dolomieten
  pl: Dolomity

Carpathians:
  de: Karpaten
  en: Carpathians
  es: Cárpatos
  fr: Carpates
  it: Carpazi
  nl: Karpaten
  pl: Karpaty

Lake Garda:
  de: Gardasee
  en: Lake Garda
  es: lago de Garda
  fr: lac de Garde
  it: lago di Garda
  nl: Gardameer
  pl: jezioro Garda

Lake Constance:
  de: Bodensee
  en: Lake Constance
  es: lago de Constanza
  fr: lac de Constance
  it: lago di Costanza
  nl: Bodenmeer
  pl: Jezioro Bodeńskie

steppe:
  de: Steppe
  en: steppe
  es: estepa
  fr: steppe
  it: steppa
  nl: steppe
  pl: step

rainforest:
  de: Regenwald
  en: rainforest
  es: selva tropical
  fr: forêt tropicale
  it: foresta pluviale
  nl: regenwoud
  pl: las deszczowy

wilderness:
  de: Wildnis
  en: wilderness
  es: zona silvestre
  fr: nature sauvage
  it: natura selvaggia
  nl: wildernis
  pl: dzika przyroda

mixed forest:
  de: Mischwald
  en: mixed forest
  es: bosque mixto
  fr: forêt mixte
  it: bosco misto
  nl: gemengd bos
  pl: las mieszany
  see: forest

state forest:
  de: Staatswald, Landeswald
  en: state forest, public forest
  es: montes públicos, monte de utilidad pública
  fr: forêt domaniale, forêt publique
  it: foreste demaniali
  nl: domeinbos, openbaar bos
  pl: lasy państwowe
  see: forest

private forest:
  de: Privatwald
  en: private forest
  es: monte privado
  fr: forêt privée
  it: bosco privato
  nl: privébos
  pl: lasy prywatne
  see: forest

protection forest:
  de: Schutzwald
  en: protection forest
  es: monte protector
  fr: forêt de protection
  it: bosco di protezione
  nl: schermbos
  pl: lasy ochronne
  see: forest

forest cover:
  de: Waldfläche, Waldanteil
  en: forest cover, forest area
  es: superficie forestal
  fr: surface forestière, taux de boisement
  it: superficie forestale, superficie boscata, aree boscate
  nl: bosoppervlakte, bosareaal
  pl: lesistość, powierzchnia lasów
  see: forest

forest type:
  de: Waldtyp
  en: forest type
  es: tipo de bosque
  fr: type de forêt
  it: tipi forestali, categorie forestali
  nl: bostype
  pl: typ lasu
  see: forest inventory

forest ranger:
  de: Förster
  en: forest ranger, forester
  es: agente forestal, guardabosques
  fr: garde forestier
  it: guardia forestale
  nl: boswachter
  pl: leśniczy, leśnik

tree height:
  de: Baumhöhe
  en: tree height
  es: altura del árbol
  fr: hauteur des arbres
  it: altezza degli alberi
  nl: boomhoogte
  pl: wysokość drzew
  see: tree inventory

trunk circumference:
  de: Stammumfang
  en: trunk circumference
  es: perímetro del tronco
  fr: circonférence du tronc
  it: circonferenza del tronco
  nl: stamomtrek
  pl: obwód pnia
  see: tree inventory

tree care:
  de: Baumpflege
  en: tree care
  es: mantenimiento del arbolado
  fr: entretien des arbres
  it: manutenzione alberature
  nl: boomonderhoud, boomverzorging
  pl: pielęgnacja drzew
  see: pruning, tree inspection

tree inspection:
  de: Baumkontrolle
  en: tree inspection
  es: inspección del arbolado
  fr: diagnostic des arbres
  it: controllo stabilità alberi
  nl: boominspectie
  pl: przegląd drzew
  see: tree care

green maintenance:
  de: Grünpflege, Grünflächenpflege
  en: green maintenance
  es: mantenimiento de zonas verdes
  fr: entretien des espaces verts
  it: manutenzione del verde
  nl: groenonderhoud, groenbeheer
  pl: utrzymanie zieleni, pielęgnacja zieleni
  see: green space

tree row:
  de: Baumreihe
  en: tree row
  es: hilera de árboles
  fr: alignement d'arbres
  it: filare, filari
  nl: bomenrij
  pl: szpaler drzew
  see: street tree

leaf:
  de: Blätter
  en: leaf, foliage
  es: follaje
  fr: feuillage
  it: foglie
  nl: bladeren
  pl: liść, liście

bark:
  de: Rinde
  en: bark
  es: corteza
  fr: écorce
  it: corteccia
  nl: schors
  pl: kora

seedling:
  de: Setzling
  en: seedling
  es: plántula, plantón
  fr: jeune plant
  it: piantine
  nl: zaailing, plantgoed
  pl: sadzonka

flowering:
  de: Blüte, Blütezeit
  en: flowering
  es: floración
  fr: floraison
  it: fioritura
  nl: bloei
  pl: kwitnienie
  see: plant phenology

rose:
  de: Rose, Rosen
  en: rose
  es: rosal
  fr: rosier
  it: ?rose
  nl: roos, rozen
  pl: róża

flower bulb:
  de: Blumenzwiebel
  en: flower bulb
  es: bulbos
  fr: bulbes
  it: bulbi
  nl: bloembollen
  pl: cebulki kwiatowe

daffodil:
  de: Narzisse
  en: daffodil
  es: narciso
  fr: jonquille
  it: narciso
  nl: narcis
  pl: żonkil, narcyz

nettle:
  de: Brennnessel
  en: nettle
  es: ortiga
  fr: ortie
  it: ortica
  nl: brandnetel
  pl: pokrzywa

thistle:
  de: Distel
  en: thistle
  es: cardo
  fr: chardon
  it: cardo
  nl: distel
  pl: oset

cactus:
  de: Kaktus, Kakteen
  en: cactus
  es: cactus
  fr: cactus
  it: cactus
  nl: cactus
  pl: kaktus

elder tree:
  de: Holunder
  en: elder tree, elderberry
  es: saúco
  fr: sureau
  it: sambuco
  nl: vlier
  pl: czarny bez

rowan:
  de: Eberesche, Vogelbeere
  en: rowan
  es: serbal
  fr: sorbier
  it: sorbo
  nl: lijsterbes
  pl: jarzębina

hawthorn:
  de: Weißdorn
  en: hawthorn
  es: espino albar
  fr: aubépine
  it: biancospino
  nl: meidoorn
  pl: głóg

cedar:
  de: Zeder
  en: cedar
  es: cedro
  fr: cèdre
  it: cedro
  nl: ceder
  pl: cedr

mulberry:
  de: Maulbeere
  en: mulberry
  es: morera
  fr: mûrier
  it: gelso
  nl: moerbei
  pl: morwa

seaweed:
  de: Seetang
  en: seaweed
  es: macroalgas
  fr: goémon, macroalgues
  it: macroalghe
  nl: zeewier
  pl: wodorosty
  see: algae

native species:
  de: heimische Arten
  en: native species
  es: especies autóctonas
  fr: espèces indigènes
  it: specie autoctone
  nl: inheemse soorten
  pl: gatunki rodzime
  see: species

protected species:
  de: geschützte Arten
  en: protected species
  es: especies protegidas
  fr: espèces protégées
  it: specie protette
  nl: beschermde soorten
  pl: gatunki chronione
  see: species

endemic:
  de: endemisch
  en: endemic
  es: endémico
  fr: endémique
  it: endemico
  nl: endemisch
  pl: endemiczny

extinction:
  de: Aussterben, ausgestorben
  en: extinction, extinct
  es: extinto
  fr: ?extinction
  it: estinto
  nl: uitgestorven
  pl: wymieranie, wymarły

sighting:
  de: Sichtung
  en: sighting
  es: avistamiento
  fr: observation naturaliste
  it: avvistamento
  nl: ?waarneming
  pl: obserwacje przyrodnicze

bird count:
  de: Vogelzählung
  en: bird count
  es: censo de aves
  fr: comptage d'oiseaux
  it: censimento uccelli
  nl: vogeltelling
  pl: liczenie ptaków
  see: birds

meadow bird:
  de: Wiesenvögel, Wiesenbrüter
  en: meadow bird
  es: aves de pradera
  fr: oiseaux prairiaux
  it: uccelli dei prati
  nl: weidevogels
  pl: ptaki łąkowe
  see: birds

songbird:
  de: Singvogel, Singvögel
  en: songbird
  es: aves cantoras
  fr: passereaux
  it: passeriformi
  nl: zangvogels
  pl: ptaki śpiewające
  see: birds

blackbird:
  de: Amsel
  en: blackbird
  es: mirlo
  fr: merle
  it: merlo
  nl: merel
  pl: kos

starling:
  de: ?Star
  en: starling
  es: estornino
  fr: étourneau
  it: ?storno
  nl: spreeuw
  pl: szpak

magpie:
  de: Elster
  en: magpie
  es: urraca
  fr: pie bavarde
  it: gazza
  nl: ekster
  pl: sroka

common swift:
  de: Mauersegler
  en: common swift
  es: vencejo
  fr: martinet
  it: rondone
  nl: gierzwaluw
  pl: jerzyk

titmouse:
  de: Meise
  en: titmouse
  es: herrerillo
  fr: mésange
  it: cincia
  nl: koolmees
  pl: sikora

nightingale:
  de: Nachtigall
  en: nightingale
  es: ruiseñor
  fr: rossignol
  it: usignolo
  nl: nachtegaal
  pl: słowik

cuckoo:
  de: Kuckuck
  en: cuckoo
  es: cuco
  fr: coucou
  it: cuculo
  nl: koekoek
  pl: kukułka

buzzard:
  de: Bussard
  en: buzzard
  es: ratonero
  fr: ?buse
  it: poiana
  nl: buizerd
  pl: myszołów
  see: bird of prey

quail:
  de: Wachtel
  en: quail
  es: codorniz
  fr: caille
  it: quaglia
  nl: kwartel
  pl: przepiórka

wader:
  de: Watvögel, Limikolen
  en: wader
  es: limícolas
  fr: limicoles
  it: limicoli
  nl: steltlopers
  pl: siewkowe
  see: waterfowl

penguin:
  de: Pinguin
  en: penguin
  es: pingüino
  fr: manchot
  it: pinguino
  nl: pinguïn
  pl: pingwin

ostrich:
  de: ?Strauß
  en: ostrich
  es: avestruz
  fr: autruche
  it: struzzo
  nl: struisvogel
  pl: struś

mole:
  de: Maulwurf
  en: mole
  es: ?topo
  fr: taupe
  it: talpa
  nl: ?mol
  pl: kret

vole:
  de: Wühlmaus
  en: vole
  es: topillo
  fr: campagnol
  it: arvicola
  nl: woelmuis
  pl: nornik
  see: rodent

mice:
  de: Mäuse
  en: mice
  es: ratones
  fr: ?souris
  it: ?topi
  nl: muizen
  pl: myszy
  see: rodent

coypu:
  de: Nutria
  en: coypu
  es: coipú
  fr: ragondin
  it: nutria
  nl: beverrat
  pl: nutria

weasel:
  de: Wiesel
  en: weasel
  es: comadreja
  fr: belette
  it: donnola
  nl: wezel
  pl: łasica

polecat:
  de: Iltis
  en: polecat
  es: turón
  fr: putois
  it: puzzola
  nl: bunzing
  pl: tchórz

mouflon:
  de: Mufflon
  en: mouflon
  es: muflón
  fr: mouflon
  it: muflone
  nl: moeflon
  pl: muflon

predator:
  de: Raubtier
  en: predator
  es: depredador
  fr: prédateur
  it: predatore
  nl: roofdier
  pl: drapieżnik

ungulates:
  de: Huftiere, Schalenwild
  en: ungulates
  es: ungulados
  fr: ongulés
  it: ungulati
  nl: hoefdieren
  pl: kopytne

wildlife damage:
  de: Wildschaden, Wildschäden
  en: wildlife damage
  es: daños por fauna
  fr: dégâts de gibier
  it: danni da fauna
  nl: faunaschade, wildschade
  pl: szkody łowieckie

hunting bag:
  de: Jagdstrecke
  en: hunting bag
  es: capturas cinegéticas
  fr: tableau de chasse
  it: carniere, capi abbattuti
  nl: afschot
  pl: odstrzał
  see: hunting

hunting season:
  de: Jagdzeit, Jagdsaison
  en: hunting season
  es: temporada de caza
  fr: saison de chasse
  it: stagione venatoria
  nl: jachtseizoen
  pl: sezon łowiecki
  see: hunting

closed season:
  de: Schonzeit
  en: closed season
  es: veda
  fr: période de fermeture
  it: fermo pesca
  nl: gesloten tijd
  pl: okres ochronny

carcass:
  de: Tierkadaver, Kadaver
  en: carcass
  es: animales muertos
  fr: cadavres d'animaux
  it: carcasse
  nl: kadaver
  pl: padlina

wildlife rescue centre:
  de: Wildtierstation, Auffangstation
  en: wildlife rescue centre
  es: centro de recuperación de fauna
  fr: centre de sauvegarde
  it: centro recupero animali selvatici
  nl: wildopvang, vogelopvang
  pl: ośrodek rehabilitacji zwierząt

stranding:
  de: Strandung
  en: stranding
  es: varamiento
  fr: échouage
  it: spiaggiamento
  nl: stranding
  pl: wyrzucenie na brzeg

moth:
  de: Nachtfalter
  en: moth
  es: polilla
  fr: papillon de nuit
  it: falena
  nl: nachtvlinder
  pl: ćma
  see: butterfly

caterpillar:
  de: Raupe
  en: caterpillar
  es: oruga
  fr: chenille
  it: bruco
  nl: rups
  pl: gąsienica

ladybird:
  de: Marienkäfer
  en: ladybird
  es: mariquita
  fr: coccinelle
  it: coccinella
  nl: lieveheersbeestje
  pl: biedronka

larva:
  de: Larve
  en: larva
  es: larva
  fr: larve
  it: larva
  nl: larve
  pl: larwa

tiger mosquito:
  de: Tigermücke
  en: tiger mosquito
  es: mosquito tigre
  fr: moustique tigre
  it: zanzara tigre
  nl: tijgermug
  pl: komar tygrysi
  see: mosquito

crab:
  de: Krabbe
  en: crab
  es: cangrejo
  fr: crabe
  it: granchio
  nl: krab
  pl: krab

crustacean:
  de: Krebstiere
  en: crustacean
  es: crustáceos
  fr: crustacés
  it: crostacei
  nl: schaaldieren, kreeftachtigen
  pl: skorupiaki

mollusc:
  de: Weichtiere
  en: mollusc
  es: moluscos
  fr: mollusques
  it: molluschi
  nl: weekdieren
  pl: mięczaki

sea urchin:
  de: Seeigel
  en: sea urchin
  es: erizo de mar
  fr: oursin
  it: riccio di mare
  nl: zee-egel
  pl: jeżowiec

cuttlefish:
  de: Sepia
  en: cuttlefish
  es: sepia
  fr: seiche
  it: seppia
  nl: zeekat
  pl: mątwa

benthos:
  de: Benthos, Makrozoobenthos
  en: benthos
  es: bentos
  fr: benthos
  it: benthos, macrobenthos
  nl: benthos, bodemdieren
  pl: bentos

perch:
  de: Barsch
  en: perch
  es: perca
  fr: perche
  it: pesce persico
  nl: baars
  pl: okoń

zander:
  de: Zander
  en: zander, pikeperch
  es: lucioperca
  fr: sandre
  it: lucioperca
  nl: snoekbaars
  pl: sandacz

catfish:
  de: ?Wels
  en: catfish
  es: siluro
  fr: silure
  it: pesce siluro
  nl: meerval
  pl: ?sum

sea bream:
  de: Dorade
  en: sea bream
  es: dorada
  fr: daurade
  it: orata
  nl: goudbrasem
  pl: dorada

common sole:
  de: Seezunge
  en: common sole
  es: lenguado
  fr: ?sole
  it: sogliola
  nl: zeetong
  pl: ?sola

turbot:
  de: Steinbutt
  en: turbot
  es: rodaballo
  fr: turbot
  it: rombo chiodato
  nl: tarbot
  pl: turbot

haddock:
  de: Schellfisch
  en: haddock
  es: eglefino
  fr: églefin
  it: eglefino
  nl: schelvis
  pl: plamiak

lamprey:
  de: Neunauge
  en: lamprey
  es: lamprea
  fr: lamproie
  it: lampreda
  nl: lamprei
  pl: minóg

fish stock:
  de: Fischbestand, Fischbestände
  en: fish stock
  es: poblaciones de peces
  fr: stock halieutique
  it: stock ittici
  nl: visbestand, visstand
  pl: zasoby ryb
  see: fish, fish fauna

fish fauna:
  de: Fischfauna
  en: fish fauna
  es: ictiofauna
  fr: faune piscicole
  it: fauna ittica
  nl: visfauna
  pl: ichtiofauna
  see: fish stock

trawling:
  de: Schleppnetz
  en: trawling
  es: pesca de arrastre
  fr: chalutage, chalut
  it: strascico
  nl: sleepnet
  pl: trałowanie
  see: fishing gear

fishing ground:
  de: Fanggebiet, Fischgründe
  en: fishing ground
  es: caladero
  fr: zone de pêche
  it: zona di pesca
  nl: visgronden, visgebied
  pl: obszar połowowy
  see: fishery

fish kill:
  de: Fischsterben
  en: fish kill
  es: mortandad de peces
  fr: mortalité piscicole
  it: moria di pesci
  nl: vissterfte
  pl: śnięcie ryb

herd:
  de: Herde
  en: herd
  es: rebaño
  fr: troupeau, cheptel
  it: gregge, mandria
  nl: kudde
  pl: stado
  see: livestock

livestock numbers:
  de: Viehbestand, Tierbestand, Viehzählung
  en: livestock numbers
  es: censo ganadero, cabaña ganadera, cabezas de ganado
  fr: effectifs animaux
  it: consistenza del bestiame, patrimonio zootecnico, capi allevati, capi di bestiame, consistenza allevamenti, numero capi
  nl: veestapel, dieraantallen
  pl: pogłowie
  see: livestock

livestock unit:
  de: Großvieheinheit
  en: livestock unit
  es: unidad de ganado mayor, UGM
  fr: unité de gros bétail, UGB
  it: unità di bestiame adulto, UBA
  nl: grootvee-eenheid
  pl: duża jednostka przeliczeniowa, DJP

lamb:
  de: Lamm, Lämmer
  en: lamb
  es: cordero
  fr: agneau
  it: agnello
  nl: lammeren
  pl: jagnię
  see: sheep, lamb meat

lamb meat:
  de: Lammfleisch
  en: lamb meat
  es: carne de cordero
  fr: viande d'agneau
  it: carne di agnello
  nl: lamsvlees
  pl: jagnięcina
  see: lamb

piglet:
  de: Ferkel
  en: piglet
  es: lechón
  fr: porcelet
  it: suinetti
  nl: biggen
  pl: prosięta
  see: pigs

bull:
  de: Stier, Bulle
  en: bull
  es: toro
  fr: taureau
  it: toro
  nl: stier
  pl: byk, buhaj
  see: cattle

factory farming:
  de: Massentierhaltung, Intensivtierhaltung
  en: factory farming
  es: ganadería intensiva, macrogranja
  fr: élevage intensif
  it: allevamento intensivo
  nl: intensieve veehouderij
  pl: ferma przemysłowa
  see: livestock

free range:
  de: Freilandhaltung
  en: free range
  es: campero
  fr: élevage en plein air
  it: allevamento all'aperto
  nl: vrije uitloop
  pl: wolny wybieg

bluetongue:
  de: Blauzungenkrankheit
  en: bluetongue
  es: lengua azul
  fr: fièvre catarrhale
  it: blue tongue
  nl: blauwtong
  pl: choroba niebieskiego języka
  see: animal disease

foot-and-mouth disease:
  de: Maul- und Klauenseuche
  en: foot-and-mouth disease
  es: fiebre aftosa
  fr: fièvre aphteuse
  it: afta epizootica
  nl: mond-en-klauwzeer
  pl: pryszczyca
  see: animal disease

dairy plant:
  de: Molkerei
  en: dairy plant, creamery
  es: industria láctea
  fr: laiterie
  it: latteria
  nl: zuivelfabriek
  pl: mleczarnia
  see: milk, cheese dairy

cheese dairy:
  de: Käserei
  en: cheese dairy
  es: fábrica de quesos
  fr: fabrique de fromage
  it: caseificio
  nl: kaasmakerij
  pl: serowarnia
  see: dairy plant

oil mill:
  de: Ölmühle
  en: oil mill
  es: molino de aceite
  fr: moulin à huile
  it: oleificio
  nl: oliemolen
  pl: olejarnia
  see: olive oil, olive mill

olive mill:
  de: Olivenölmühle
  en: olive mill
  es: almazara
  it: frantoio, frantoi
  see: oil mill

olive grove:
  de: Olivenhain
  en: olive grove
  es: olivar
  fr: oliveraie
  it: oliveto, uliveto
  nl: olijfgaard
  pl: gaj oliwny
  see: olive

grape variety:
  de: Rebsorte
  en: grape variety
  es: variedad de uva
  fr: cépage
  it: vitigno
  nl: druivenras
  pl: odmiana winorośli
  see: wine

grape harvest:
  de: Weinlese
  en: grape harvest
  es: vendimia
  fr: vendange
  it: vendemmia
  nl: druivenoogst
  pl: winobranie
  see: wine

sparkling wine:
  de: Sekt, Schaumwein
  en: sparkling wine
  es: vino espumoso, ?cava
  fr: vin mousseux
  it: spumante
  nl: mousserende wijn
  pl: wino musujące
  see: wine

crop yield:
  de: Hektarertrag, Ernteertrag
  en: crop yield
  es: rendimiento de cultivos
  fr: rendement agricole
  it: resa agricola, resa per ettaro
  nl: gewasopbrengst, hectareopbrengst
  pl: plony
  see: harvest, crop production

crop production:
  de: Erntemenge
  en: crop production
  es: producción de cultivos
  fr: production végétale
  it: produzione raccolta
  nl: oogsthoeveelheid
  pl: zbiory upraw
  see: crop yield

cultivated area:
  de: Anbaufläche
  en: cultivated area
  es: superficie cultivada
  fr: surface cultivée
  it: superficie coltivata
  nl: teeltoppervlakte, areaal
  pl: powierzchnia upraw, powierzchnia zasiewów
  see: crop, agricultural land

permanent crops:
  de: Dauerkulturen
  en: permanent crops
  es: cultivos leñosos, cultivos permanentes
  fr: cultures permanentes
  it: coltivazioni legnose, colture permanenti
  nl: blijvende teelten
  pl: uprawy trwałe
  see: crop

permanent grassland:
  de: Dauergrünland
  en: permanent grassland
  es: pastos permanentes
  fr: prairie permanente
  it: prati permanenti
  nl: blijvend grasland
  pl: trwałe użytki zielone
  see: meadow

fodder crops:
  de: Futterpflanzen
  en: fodder crops
  es: cultivos forrajeros
  fr: cultures fourragères
  it: foraggere
  nl: voedergewassen
  pl: rośliny pastewne
  see: animal feed

energy crops:
  de: Energiepflanzen
  en: energy crops
  es: cultivos energéticos
  fr: cultures énergétiques
  it: colture energetiche
  nl: energiegewassen
  pl: rośliny energetyczne
  see: biomass

rainfed farming:
  de: Regenfeldbau
  en: rainfed farming
  es: secano
  fr: culture pluviale
  it: colture non irrigue
  nl: regenafhankelijke landbouw
  pl: uprawy nienawadniane

farm size:
  de: Hofgröße
  en: farm size
  es: tamaño de explotación
  fr: taille des exploitations
  it: dimensione aziende agricole
  nl: bedrijfsoppervlakte
  pl: wielkość gospodarstw
  see: farm

agri-environment scheme:
  de: Agrarumweltmaßnahmen, Vertragsnaturschutz
  en: agri-environment scheme
  es: ayudas agroambientales
  fr: mesures agroenvironnementales, MAEC
  it: misure agroambientali
  nl: agrarisch natuurbeheer, beheerovereenkomst
  pl: program rolnośrodowiskowy

food consumption:
  de: Lebensmittelverbrauch
  en: food consumption
  es: consumo alimentario
  fr: consommation alimentaire
  it: consumi alimentari
  nl: voedselconsumptie
  pl: spożycie żywności
  see: food

ingredient:
  de: Zutat
  en: ingredient
  es: ingrediente
  fr: ingrédient
  it: ingrediente
  nl: ingrediënt
  pl: ?składnik

canned food:
  de: Konserven
  en: canned food
  es: conservas
  fr: conserves
  it: conserve
  nl: conserven
  pl: konserwy

cream:
  de: Sahne
  en: cream
  es: nata
  fr: crème
  it: panna
  nl: slagroom
  pl: śmietana

milk powder:
  de: Milchpulver
  en: milk powder
  es: leche en polvo
  fr: lait en poudre
  it: latte in polvere
  nl: melkpoeder
  pl: mleko w proszku
  see: milk

margarine:
  de: Margarine
  en: margarine
  es: margarina
  fr: margarine
  it: margarina
  nl: margarine
  pl: margaryna

cake:
  de: Kuchen
  en: cake
  es: pastel, tarta
  fr: gâteau
  it: ?torta
  nl: gebak, taart
  pl: ciasto
  see: pastry

pastry:
  de: Gebäck
  en: pastry
  es: bollería
  fr: viennoiserie
  it: pasticcini
  pl: wypieki
  see: cake

biscuit:
  de: Keks
  en: biscuit
  es: galleta
  fr: biscuit
  it: biscotti
  nl: koekjes
  pl: herbatniki

soup:
  de: Suppe
  en: soup
  es: sopa
  fr: soupe
  it: zuppa, minestra
  nl: soep
  pl: zupa

malt:
  de: Malz
  en: malt
  es: ?malta
  fr: malt
  it: malto
  nl: mout
  pl: słód

starch:
  de: Speisestärke
  en: starch
  es: almidón
  fr: amidon
  it: amido
  nl: zetmeel
  pl: skrobia

yeast:
  de: Hefe
  en: yeast
  es: levadura
  fr: levure
  it: lievito
  nl: gist
  pl: drożdże

mustard:
  de: Senf
  en: mustard
  es: mostaza
  fr: moutarde
  it: senape
  nl: mosterd
  pl: gorczyca, musztarda

millet:
  de: Hirse
  en: millet
  es: mijo
  fr: millet
  it: ?miglio
  nl: gierst
  pl: proso

celery:
  de: Sellerie
  en: celery
  es: apio
  fr: céleri
  it: sedano
  nl: selderij
  pl: seler

radish:
  de: Radieschen
  en: radish
  es: rábano
  fr: radis
  it: ravanello
  nl: radijs
  pl: rzodkiewka

beetroot:
  de: Rote Bete
  en: beetroot
  es: remolacha de mesa
  fr: betterave rouge
  it: barbabietola rossa
  nl: rode biet
  pl: burak ćwikłowy

chicory:
  de: Chicorée
  en: chicory
  es: achicoria
  fr: chicorée, endive
  it: cicoria
  nl: witloof, witlof, cichorei
  pl: cykoria

fennel:
  de: Fenchel
  en: fennel
  es: hinojo
  fr: fenouil
  it: finocchio
  nl: venkel
  pl: koper włoski

parsley:
  de: Petersilie
  en: parsley
  es: perejil
  fr: persil
  it: prezzemolo
  nl: peterselie
  pl: pietruszka

Brussels sprouts:
  de: Rosenkohl
  en: Brussels sprouts
  es: coles de Bruselas
  fr: choux de Bruxelles
  it: cavoletti di Bruxelles
  nl: spruitjes, spruitkool
  pl: brukselka

sweet potato:
  de: Süßkartoffel
  en: sweet potato
  es: boniato, batata
  fr: patate douce
  it: patata dolce
  nl: zoete aardappel
  pl: batat

rhubarb:
  de: Rhabarber
  en: rhubarb
  es: ruibarbo
  fr: rhubarbe
  it: rabarbaro
  nl: rabarber
  pl: rabarbar

fig:
  de: Feige
  en: fig
  es: higo
  fr: figue
  it: fico, fichi
  nl: vijg
  pl: figa

kiwi:
  de: Kiwi
  en: kiwi
  es: kiwi
  fr: kiwi
  it: kiwi, actinidia
  nl: kiwi
  pl: kiwi

mandarin orange:
  de: Mandarine
  en: mandarin orange, tangerine
  es: mandarina
  fr: mandarine
  it: mandarino
  nl: mandarijn
  pl: mandarynka
  see: citrus fruit, clementine

clementine:
  de: Clementine
  en: clementine
  es: clementina
  fr: clémentine
  it: clementine
  nl: clementine
  pl: klementynka
  see: mandarin orange

pineapple:
  de: Ananas
  en: pineapple
  es: piña
  fr: ananas
  it: ananas
  nl: ananas
  pl: ananas

blackberry:
  de: Brombeere
  en: blackberry
  es: zarzamora
  fr: ?mûre
  it: mora di rovo
  nl: braam, bramen
  pl: jeżyna
  see: berries

pistachio:
  de: Pistazie
  en: pistachio
  es: pistacho
  fr: pistache
  it: pistacchio
  nl: pistache
  pl: pistacja
  see: nuts

peanut:
  de: Erdnuss, Erdnüsse
  en: peanut
  es: cacahuete
  fr: arachide, cacahuète
  it: arachide
  nl: pinda
  pl: orzeszki ziemne

palm oil:
  de: Palmöl
  en: palm oil
  es: aceite de palma
  fr: huile de palme
  it: olio di palma
  nl: palmolie
  pl: olej palmowy
  see: edible oil

waste generation:
  de: Abfallaufkommen, Abfallmenge, Müllmenge
  en: waste generation
  es: generación de residuos, toneladas de basura, toneladas de residuos
  fr: production de déchets
  it: produzione di rifiuti, produzione rifiuti, rifiuti prodotti
  nl: afvalproductie, hoeveelheid afval, afvalcijfers
  pl: ilość odpadów, odpady wytworzone
  see: waste, waste collected

waste collected:
  de: gesammelte Abfälle
  en: waste collected
  es: residuos recogidos
  fr: déchets collectés
  it: rifiuti raccolti
  nl: ingezameld afval
  pl: odpady zebrane
  see: waste generation

waste treatment:
  de: Abfallbehandlung
  en: waste treatment
  es: tratamiento de residuos
  fr: traitement des déchets
  it: trattamento rifiuti
  nl: afvalverwerking
  pl: przetwarzanie odpadów
  see: waste

recycling rate:
  de: Recyclingquote, Verwertungsquote
  en: recycling rate
  es: tasa de reciclaje
  fr: taux de recyclage
  it: tasso di riciclaggio
  nl: recyclingpercentage, recyclagegraad
  pl: poziom recyklingu
  see: recycling

plastic bag:
  de: Plastiktüte
  en: plastic bag
  es: bolsa de plástico
  fr: sac plastique
  it: sacchetti di plastica
  nl: plastic tas, plastic zak
  pl: torba foliowa
  see: plastic waste

single-use:
  de: Einweg
  en: single-use, disposable
  es: de un solo uso, desechable
  fr: jetable, à usage unique
  it: monouso
  nl: wegwerp
  pl: jednorazowego użytku

litter pick:
  de: Müllsammelaktion
  en: litter pick, clean-up day
  es: jornada de limpieza
  fr: opération de nettoyage
  it: giornata ecologica
  nl: opruimactie, zwerfvuilactie
  pl: akcja sprzątania
  see: litter

noise exposure:
  de: Lärmbelastung
  en: noise exposure
  es: exposición al ruido
  fr: exposition au bruit
  it: esposizione al rumore
  nl: geluidbelasting, geluidsblootstelling, geluidsbelasting
  pl: narażenie na hałas
  see: noise map, noise

noise action plan:
  de: Lärmaktionsplan
  en: noise action plan
  es: plan contra el ruido
  fr: PPBE
  it: piano di risanamento acustico
  nl: actieplan geluid, geluidsactieplan
  pl: program ochrony przed hałasem
  see: noise

mineral:
  de: Mineral, Mineralien
  en: mineral
  es: mineral
  fr: minéral, minéraux
  it: minerale
  nl: mineraal
  pl: minerał

ore:
  de: Erz
  en: ore
  es: ?mena
  fr: minerai
  it: minerali metalliferi
  nl: erts
  pl: ruda

amber:
  de: Bernstein
  en: amber
  es: ámbar
  fr: ambre
  it: ambra
  nl: barnsteen
  pl: bursztyn

quartz:
  de: Quarz
  en: quartz
  es: cuarzo
  fr: quartz
  it: quarzo
  nl: kwarts
  pl: kwarc

marl:
  de: Mergel
  en: marl
  es: marga
  fr: marne calcaire
  it: marna
  nl: mergel
  pl: margiel

lava:
  de: Lava
  en: lava
  es: lava
  fr: ?lave
  it: lava
  nl: lava
  pl: ?lawa
  see: volcano

Quaternary:
  de: Quartär
  en: Quaternary
  es: Cuaternario
  fr: Quaternaire
  it: Quaternario
  nl: Quartair
  pl: czwartorzęd

ice age:
  de: Eiszeit
  en: ice age
  es: glaciación
  fr: glaciation
  it: glaciazione
  nl: ijstijd
  pl: zlodowacenie

cone penetration test:
  de: Drucksondierung
  en: cone penetration test
  es: ensayo de penetración
  fr: essai de pénétration
  it: prova penetrometrica
  nl: sondering
  pl: sondowanie statyczne
  see: geotechnics

soil profile:
  de: Bodenprofil
  en: soil profile
  es: perfil de suelo
  fr: profil de sol
  it: profilo pedologico
  nl: bodemprofiel
  pl: profil glebowy
  see: soil map

slope aspect:
  de: Hangausrichtung
  en: slope aspect
  es: orientación de laderas
  fr: exposition des versants
  it: esposizione dei versanti
  nl: hellingsrichting
  pl: ekspozycja stoków

spot height:
  de: Höhenpunkt
  en: spot height
  es: punto acotado
  fr: point coté
  it: punti quotati
  nl: hoogtepunt
  pl: pikieta wysokościowa
  see: elevation

levelling:
  de: Nivellement
  en: levelling
  es: nivelación
  fr: nivellement
  it: livellazione
  nl: waterpassing
  pl: niwelacja
  see: surveying

surface model:
  de: Oberflächenmodell
  en: surface model
  es: modelo digital de superficies
  fr: modèle numérique de surface
  it: modello digitale di superficie, DSM
  nl: oppervlaktemodel, DSM
  pl: model pokrycia terenu
  see: digital terrain model

road map:
  de: Straßenkarte
  en: road map
  es: mapa de carreteras
  fr: carte routière
  it: carta stradale
  nl: wegenkaart
  pl: mapa drogowa
  see: map

map legend:
  de: Kartenlegende, Zeichenerklärung
  en: map legend
  es: leyenda del mapa
  fr: légende de carte
  it: legenda
  nl: legenda
  pl: legenda mapy

national border:
  de: Staatsgrenze
  en: national border
  es: frontera nacional
  fr: frontière nationale
  it: confine di stato
  nl: landsgrens, rijksgrens
  pl: granica państwa
  see: boundary

infrared:
  de: Infrarot
  en: infrared
  es: infrarrojo
  fr: infrarouge
  it: infrarosso
  nl: infrarood
  pl: podczerwień

polygon:
  de: Polygon
  en: polygon
  es: ?polígono
  fr: polygone
  it: poligono
  nl: polygoon
  pl: poligon
  general: true

underwater:
  de: Unterwasser
  en: underwater
  es: subacuático
  fr: sous-marin
  it: subacqueo, sottomarino
  nl: onderwater
  pl: podwodny
  general: true

terrestrial:
  de: terrestrisch
  en: terrestrial
  es: terrestre
  fr: terrestre
  it: terrestre
  nl: terrestrisch
  pl: lądowy
  general: true

cat animal:
  de: Katze, Katzen
  en: cat, cats
  es: gato, gatos, felino
  fr: chats
  it: gatto, gatti, felino, feline
  nl: katten, kat
  pl: koty, kotów
  see: pet, stray animals

dog register:
  de: Hunderegister, registrierte Hunde, gemeldete Hunde
  en: dog register, registered dogs
  es: censo canino, censo de perros, perros censados
  fr: chiens identifiés
  it: anagrafe canina, cani registrati, cani iscritti
  nl: geregistreerde honden, hondenregistratie
  pl: rejestr psów, zarejestrowane psy
  see: dog, pet, pet register, dog population

dog population:
  de: Hundebestand
  en: dog population
  es: población canina
  fr: population canine
  it: popolazione canina
  nl: aantal honden
  pl: liczba psów
  see: dog register

pet register:
  de: Haustierregister
  en: pet register
  es: censo de animales
  fr: fichier des animaux domestiques
  it: anagrafe animali d'affezione
  nl: huisdierenregistratie
  pl: rejestr zwierząt domowych
  see: dog register

animal breed:
  de: Rasse
  en: breed
  es: raza, razas
  fr: race animale
  it: razza, razze
  nl: rassen
  pl: rasa, rasy
  see: dog breed

dog breed:
  de: Hunderasse
  en: dog breed
  es: raza de perro
  fr: race de chien
  it: razza canina
  nl: hondenras
  pl: rasa psa
  see: animal breed

dangerous dog:
  de: Kampfhund, Listenhund, gefährliche Hunde
  en: dangerous dog
  es: perros peligrosos, perros potencialmente peligrosos
  fr: chiens dangereux
  it: cani pericolosi, cani morsicatori
  nl: gevaarlijke honden
  pl: agresywne psy, niebezpieczne psy
  see: dog, dog bite

neutering:
  de: Kastration
  en: neutering
  es: castración, esterilización de animales
  fr: stérilisation des animaux
  it: sterilizzazioni
  nl: castratie, sterilisatie
  pl: kastracja
  see: stray animals, cat neutering

cat neutering:
  de: Katzenkastration
  en: cat neutering
  es: esterilización de gatos
  fr: stérilisation des chats
  it: sterilizzazione gatti
  nl: sterilisatie katten
  pl: sterylizacja kotów
  see: neutering

pet adoption:
  de: Tiervermittlung
  en: pet adoption
  es: adopción de animales, animales adoptados
  fr: adoption d'animaux
  it: adozione animali
  nl: dierenadoptie
  pl: adopcja zwierząt
  see: animal shelter, dog adoption

dog adoption:
  de: Hundevermittlung
  en: dog adoption
  es: adopción de perros
  fr: adoption de chiens
  it: adozioni cani, cani adottati
  nl: hond adopteren
  pl: adopcje psów
  see: pet adoption

pet cemetery:
  de: Tierfriedhof, Tierfriedhöfe
  en: pet cemetery
  es: cementerio de mascotas
  fr: cimetière animalier
  it: cimitero per animali
  nl: dierenbegraafplaats
  pl: cmentarz dla zwierząt

air monitoring station:
  de: Luftmessstation, Luftmessnetz
  en: air monitoring station
  es: estaciones de calidad del aire, red de vigilancia atmosférica
  fr: station de mesure de l'air
  it: centraline, stazioni qualità dell'aria, stazioni di monitoraggio aria
  nl: luchtmeetnet, meetstations luchtkwaliteit, meetpunten luchtkwaliteit
  pl: czujniki smogu, czujniki powietrza
  see: air quality, monitoring station

green adoption:
  de: Grünpatenschaft, Beetpatenschaft
  en: green space adoption
  fr: permis de végétaliser
  it: adozione aree verdi, adotta un'aiuola, aree verdi in adozione
  nl: adoptiegroen, groenadoptie, zelfbeheer groen
  see: tree pit, tree sponsorship

tree sponsorship:
  de: Baumpatenschaft
  en: tree sponsorship, adopt a tree
  es: apadrinar un árbol
  fr: parrainage d'arbre
  it: adotta un albero
  nl: boomadoptie
  pl: adopcja drzew
  see: green adoption

waste collection point:
  de: Sammelstelle, Müllsammelstelle, Containerstandort, Containerstandplatz
  en: waste collection point
  es: puntos de recogida, áreas de aportación
  fr: point d'apport volontaire
  it: punti di raccolta, punti di conferimento, ecopunti
  nl: inzamelpunt, aanbiedplaats, clusterplaats, aanbiedlocatie, inzamellocatie, containerlocatie
  pl: punkty zbiórki
  see: waste container, recycling centre

paper bank:
  de: Papiercontainer, Altpapiercontainer
  en: paper bank
  es: contenedores de papel, contenedor azul
  fr: conteneur à papier
  it: cassonetti carta
  nl: papiercontainer, papierbak
  pl: pojemniki na papier
  see: waste container, waste paper

waste medicines:
  de: Altmedikamente
  en: unused medicines
  es: medicamentos caducados
  fr: médicaments périmés
  it: farmaci scaduti
  nl: oude medicijnen, vervallen geneesmiddelen
  pl: przeterminowane leki
  see: hazardous waste

dam structure:
  de: Staudamm, Staudämme, Staumauer
  en: dam
  es: presas, represa
  fr: barrage
  it: diga, dighe
  nl: stuwdam
  pl: zapora, zapory
  see: reservoir, weir

waste operator:
  de: Abfallbetrieb, Entsorgungsbetrieb, Entsorger
  en: waste operator, waste carrier
  es: gestores de residuos
  fr: opérateurs de déchets
  it: gestori rifiuti, gestori ambientali
  nl: afvalverwerker, afvalinzamelaar
  pl: firmy odbierające odpady, podmioty odbierające odpady
  see: waste treatment

dog ban:
  de: Hundeverbot
  en: dog ban
  es: perros prohibidos
  fr: interdit aux chiens
  it: divieto cani, vietato ai cani
  nl: hondenverbod, verboden voor honden
  pl: zakaz wprowadzania psów
  see: dog park
