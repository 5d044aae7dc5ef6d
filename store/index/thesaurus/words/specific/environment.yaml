# Waste, noise, water and nature: narrow subjects of open data portals. See ../../compile.c.

noise map:
  de: Lärmkarte, Lärmkartierung
  en: noise map
  es: mapa de ruido, mapa acústico
  fr: carte de bruit
  it: mappatura acustica, mappa del rumore, mappa acustica
  nl: geluidskaart, geluidsbelastingskaart, geluidkaart, geluidscontouren, geluidcontouren
  pl: mapa hałasu, mapa akustyczna
  see: noise, noise exposure

heat map:
  de: Hitzekarte
  en: heat stress map
  es: mapa de calor
  fr: carte de chaleur
  it: mappa del calore
  nl: hittekaart
  pl: mapa ciepła
  see: urban heat island

sewage treatment plant:
  de: Kläranlage, Klärwerk
  en: sewage treatment plant, wastewater treatment plant
  es: depuradora, EDAR
  fr: station d'épuration
  it: depuratore, impianto di depurazione
  nl: rwzi, waterzuiveringsinstallatie, rioolwaterzuivering
  pl: oczyszczalnia, oczyszczalnia ścieków
  see: wastewater

ditch:
  de: Graben, Gräben, Wassergraben
  en: ditch
  es: cuneta
  fr: fossé
  it: fosso, canale di scolo
  nl: sloot, sloten
  pl: rów melioracyjny
  see: river

composting:
  de: Kompostierung
  en: composting
  es: compostaje
  fr: compostage
  it: compostaggio
  nl: composteren
  pl: kompostowanie
  see: biowaste, compost bin, compost

compost:
  de: Kompost
  en: compost
  es: compost
  fr: compost
  it: compost
  nl: compost
  pl: kompost
  see: composting

compost bin:
  de: Komposter
  en: compost bin
  es: compostador
  fr: composteur
  it: compostiere
  nl: compostvat
  pl: kompostownik
  see: composting

allotment:
  de: Kleingarten, Kleingärten, Schrebergarten, Schrebergärten
  en: allotment
  es: huerto urbano
  fr: jardins familiaux
  it: orto urbano, orti urbani, orti comunali, orti sociali
  nl: volkstuin, volkstuinpark, volkstuincomplex
  pl: ogródki działkowe, ogrody działkowe
  see: garden, community garden

community garden:
  de: Gemeinschaftsgarten, Gemeinschaftsgärten
  en: community garden
  es: huerto comunitario
  fr: jardin partagé
  it: orti condivisi
  nl: samentuin, buurttuin, buurtmoestuin
  pl: ogród społeczny
  see: allotment

soil sealing:
  de: Bodenversiegelung, Versiegelung
  en: soil sealing
  es: sellado del suelo
  fr: imperméabilisation des sols
  it: impermeabilizzazione del suolo
  nl: verharding
  pl: uszczelnienie gleby
  see: land use, land take

land take:
  de: Flächenverbrauch
  en: land take
  es: ocupación de suelo natural
  fr: artificialisation des sols
  it: consumo di suolo, consumo del suolo
  nl: ruimtebeslag
  pl: zajmowanie gruntów
  see: soil sealing

hail:
  de: Hagel
  en: hail
  es: granizo
  fr: grêle
  it: grandine
  nl: hagel
  pl: gradobicie
  see: storm

wind turbine:
  de: Windrad, Windräder, Windkraftanlage, Windenergieanlage
  en: wind turbine
  es: aerogenerador
  fr: éolienne
  it: pala eolica, aerogeneratore, impianto eolico
  nl: windturbine, ?windmolen
  pl: turbina wiatrowa, elektrownia wiatrowa, ?wiatrak
  see: wind power

waste collection calendar:
  de: Abfallkalender, Abfuhrkalender, Müllkalender, Abfuhrtermine
  en: waste collection calendar
  es: calendario de recogida
  fr: calendrier de collecte
  it: calendario raccolta, calendario rifiuti, giorni di raccolta, ecocalendario
  nl: afvalkalender, inzamelkalender, ophaalkalender, inzameldagen, ophaaldagen, afvalwijzer
  pl: harmonogram wywozu, harmonogram odbioru odpadów, harmonogram wywozu śmieci
  see: waste collection, waste collection zone

waste collection zone:
  de: Abfuhrbezirk
  en: waste collection zone
  es: zona de recogida
  fr: secteur de collecte
  it: zona di raccolta
  nl: ophaalzone, inzamelgebied, ophaalroute
  pl: rejon odbioru odpadów
  see: waste collection calendar

bulky waste:
  de: Sperrmüll
  en: bulky waste
  es: residuos voluminosos, recogida de enseres
  fr: encombrants
  it: ingombranti
  nl: grofvuil, grof afval
  pl: odpady wielkogabarytowe, gabaryty
  see: waste collection

waste paper:
  de: Altpapier
  en: waste paper
  es: papel y cartón
  fr: vieux papiers
  it: carta e cartone
  nl: oud papier
  pl: makulatura
  see: recycling

clothing bank:
  de: Altkleidercontainer
  en: clothing bank
  es: contenedor de ropa
  fr: conteneur textile
  it: raccolta indumenti
  nl: textielcontainer, kledingcontainer, textielbak, textielinzameling
  pl: kontener na odzież, pojemniki na odzież, kontenery na odzież
  see: waste container, used clothing

used clothing:
  de: Altkleider
  en: used clothing
  es: ropa usada
  fr: vêtements usagés
  it: indumenti usati, abiti usati
  nl: oude kleding
  pl: odzież używana
  see: clothing bank

used cooking oil:
  de: Altspeiseöl
  en: used cooking oil
  es: aceite de cocina usado
  fr: huiles alimentaires usagées
  it: oli vegetali esausti
  nl: frituurvet, frituurolie
  pl: zużyty olej spożywczy
  see: recycling, waste oil

waste oil:
  de: Altöl
  en: waste oil
  es: aceite usado
  fr: huiles usagées
  it: oli esausti, olio esausto, olio usato
  nl: afgewerkte olie
  pl: zużyty olej
  see: used cooking oil

dog waste:
  de: Hundekot
  en: dog waste
  es: excrementos caninos, cacas de perro
  fr: déjections canines
  it: deiezioni canine
  nl: hondenpoep
  pl: psie odchody
  see: dog, dog waste bags

dog waste bags:
  de: Hundekotbeutel, Hundekotbeutelspender
  en: dog waste bags, poo bags, dog bag dispenser
  es: bolsas para excrementos, dispensador de bolsas caninas
  fr: sacs à déjections canines
  it: sacchetti per deiezioni
  nl: hondenpoepzakjes
  pl: woreczki na psie odchody
  see: dog waste, dog waste bin

aircraft noise:
  de: Fluglärm, Flughafenlärm
  en: aircraft noise
  es: ruido de aviones, ruido aeroportuario
  fr: bruit des avions
  it: rumore aeroportuale
  nl: vliegtuiglawaai, geluid luchthaven
  pl: hałas lotniczy
  see: noise

railway noise:
  de: Bahnlärm, Schienenlärm
  en: railway noise
  es: ruido ferroviario
  fr: bruit ferroviaire
  it: rumore ferroviario
  nl: spoorlawaai, geluid spoor
  pl: hałas kolejowy
  see: noise

road noise:
  de: Straßenlärm, Verkehrslärm, Straßenverkehrslärm
  en: road noise, traffic noise
  es: ruido del tráfico
  fr: bruit routier
  it: rumore stradale, rumore del traffico
  nl: verkeerslawaai, geluid wegverkeer
  pl: hałas drogowy, hałas komunikacyjny
  see: noise

noise barrier:
  de: Lärmschutzwand
  en: noise barrier
  es: pantalla acústica
  fr: mur antibruit
  it: barriere antirumore
  nl: geluidsscherm
  pl: ekran akustyczny
  see: noise

soil map:
  de: Bodenkarte
  en: soil map
  es: mapa de suelos
  fr: carte des sols
  it: carta dei suoli, carta pedologica
  nl: bodemkaart
  pl: mapa glebowa, mapa gleb
  see: soil, soil type, soil science

soil type:
  de: Bodenart, Bodentyp
  en: soil type
  es: tipo de suelo
  fr: type de sol
  it: tipo di suolo
  nl: bodemtype
  pl: typ gleby
  see: soil map

soil science:
  de: Bodenkunde
  en: soil science, pedology
  es: edafología
  fr: pédologie
  it: pedologia
  nl: bodemkunde
  pl: gleboznawstwo
  see: soil map

infiltration:
  de: Versickerung
  en: infiltration
  es: infiltración
  fr: ?infiltration
  it: infiltrazione
  nl: infiltratie
  pl: infiltracja
  see: groundwater

hydrography:
  de: Gewässernetz, Hydrographie
  en: hydrography
  es: hidrografía
  fr: hydrographie
  it: idrografia, reticolo idrografico
  nl: hydrografie
  pl: hydrografia
  see: river, lake, surface water

surface water:
  de: Gewässer, Oberflächengewässer, Wasserfläche
  en: surface water
  es: aguas superficiales, masas de agua
  fr: eaux de surface
  it: acque superficiali
  nl: oppervlaktewater, wateroppervlakte
  pl: wody powierzchniowe
  see: hydrography

pond:
  de: Teich, Weiher
  en: pond
  es: estanque, charca
  fr: étang
  it: stagno, laghetto
  nl: vijver, poel
  pl: ?staw, ?stawy
  see: lake

water spring:
  de: Wasserquelle, Quellwasser, Wasserquellen
  en: water spring
  es: manantial
  fr: source d'eau
  it: ?sorgenti
  nl: waterbron
  pl: źródło wody, źródła wody
  see: groundwater

water well:
  de: Grundwasserbrunnen, Bohrbrunnen
  en: water well
  es: pozo, pozos
  fr: puits
  it: pozzi
  nl: waterput
  pl: studnia, studnie
  see: groundwater, piezometer

dyke:
  de: Deich
  en: dyke, levee
  es: dique
  fr: digue
  it: argine, argini
  nl: dijk
  pl: wał przeciwpowodziowy
  see: coastal erosion, flood

culvert:
  de: ?Durchlass
  en: culvert
  es: obra de drenaje
  fr: ponceau
  it: tombinatura
  nl: ?duikers
  pl: przepust
  see: ditch

land drainage:
  de: Melioration
  en: land drainage
  es: drenaje
  fr: drainage
  it: bonifica idraulica
  nl: afwatering, drainage
  pl: melioracja, odwodnienie
  see: ditch

river bank:
  de: Ufer, Uferzone
  en: river bank
  es: ribera, orilla
  fr: berge
  it: sponde, fascia ripariale
  nl: oever, oeverzone, waterrand
  pl: brzeg rzeki
  see: river

ecological status:
  de: ökologischer Zustand
  en: ecological status
  es: estado ecológico
  fr: état écologique
  it: stato ecologico
  nl: ecologische toestand
  pl: stan ekologiczny
  see: water quality

coastal waters:
  de: Küstengewässer
  en: coastal waters
  es: aguas costeras
  fr: eaux côtières
  it: acque marino costiere, acque costiere
  nl: kustwater
  pl: wody przybrzeżne
  see: sea, coast, transitional waters

transitional waters:
  de: Übergangsgewässer
  en: transitional waters
  es: aguas de transición
  fr: eaux de transition
  it: acque di transizione
  nl: overgangswater
  pl: wody przejściowe
  see: coastal waters

bathymetry:
  de: Bathymetrie, Wassertiefe, Meerestiefe
  en: bathymetry
  es: batimetría
  fr: bathymétrie
  it: batimetria
  nl: bathymetrie, waterdiepte
  pl: batymetria, głębokość morza
  see: seabed

dune:
  de: Düne
  en: dune
  es: duna
  fr: dune
  it: dune
  nl: duin
  pl: wydma
  see: coast

cave:
  de: Höhle
  en: cave
  es: cueva
  fr: grotte
  it: grotta, grotte
  nl: grot
  pl: jaskinia
  see: geology

hedge:
  de: Hecke
  en: hedge, hedgerow
  es: seto
  fr: haie
  it: siepe, siepi
  nl: ?hagen, heg, heggen
  pl: żywopłot
  see: green space

meadow:
  de: Wiese, Grünland
  en: meadow, grassland
  es: pradera, ?prado
  fr: prairie
  it: ?prati
  nl: grasland
  pl: łąka
  see: pasture

veteran tree:
  de: Baumdenkmal
  en: veteran tree
  es: árboles singulares, árboles monumentales
  fr: arbre remarquable
  it: alberi monumentali, alberi di pregio, alberi secolari, piante monumentali
  nl: monumentale bomen, waardevolle bomen, bijzondere bomen, beschermde bomen, beschermwaardige bomen
  pl: drzewa pomnikowe
  see: tree, natural monument

natural monument:
  de: Naturdenkmal
  en: natural monument
  es: monumento natural
  fr: monument naturel
  it: monumento naturale
  nl: natuurmonument
  pl: pomnik przyrody, pomniki przyrody
  see: veteran tree

tree felling:
  de: Baumfällung, gefällte Bäume
  en: tree felling
  es: tala de árboles, árboles talados
  fr: abattage d'arbres
  it: abbattimento alberi, alberi abbattuti, abbattimenti
  nl: bomenkap, vellen, gekapte bomen, te kappen bomen, kaplijst, velling
  pl: wycinka drzew, wycięte drzewa
  see: tree, felling permit

botanical garden:
  de: botanischer Garten
  en: botanical garden
  es: jardín botánico
  fr: jardin botanique
  it: orto botanico, giardino botanico
  nl: plantentuin, botanische tuin
  pl: ogród botaniczny
  see: garden

green corridor:
  de: Grünzug, Grünkorridor
  en: green corridor
  es: corredor verde
  fr: trame verte
  it: corridoio verde
  nl: groenas, groenstructuur
  pl: zielony korytarz
  see: green space, ecological corridor

ecological corridor:
  de: Biotopverbund
  en: ecological corridor, wildlife corridor
  es: corredor ecológico
  fr: corridor écologique
  it: rete ecologica, corridoio ecologico
  nl: ecologische verbindingszone
  pl: korytarz ekologiczny
  see: green corridor

vegetation index:
  de: Vegetationsindex
  en: vegetation index
  es: índice de vegetación
  fr: indice de végétation
  it: indice di vegetazione
  nl: vegetatie-index
  pl: wskaźnik wegetacji
  see: crop monitoring, remote sensing, plant

wild boar:
  de: Wildschwein
  en: wild boar
  es: jabalí
  fr: sanglier
  it: cinghiale, cinghiali
  nl: everzwijn, wild zwijn
  pl: ?dziki, dzików
  see: wildlife

stray animals:
  de: Streuner
  en: stray animals
  es: animales abandonados
  fr: animaux errants
  it: randagismo, randagi
  nl: zwerfdieren
  pl: bezdomne zwierzęta
  see: animal shelter, stray cats, stray dogs

stray cats:
  de: streunende Katzen, Katzenkolonie, Straßenkatzen
  en: stray cats, feral cats
  es: colonias felinas
  fr: chats errants
  it: colonie feline, oasi feline
  nl: zwerfkatten, zwerfkattenbeleid
  pl: bezdomne koty, koty wolno żyjące
  see: stray animals

stray dogs:
  de: streunende Hunde
  en: stray dogs
  es: perros callejeros
  fr: chiens errants
  it: cani vaganti
  nl: zwerfhonden
  pl: bezdomne psy
  see: stray animals

hunting:
  de: Jagd
  en: hunting
  es: caza, cinegético
  fr: chasse
  it: caccia, venatorio, faunistico venatorio
  nl: ?jacht
  pl: łowiectwo, polowanie
  see: hunting and angling, hunting ground, hunter

hunter:
  de: Jäger
  en: hunter
  es: cazador
  fr: chasseur
  it: cacciatori
  nl: jagers
  pl: myśliwi
  see: hunting

hunting ground:
  de: Jagdrevier, Jagdgebiet
  en: hunting ground, hunting area
  es: coto de caza
  fr: territoire de chasse
  it: ambiti territoriali di caccia
  nl: jachtgebied, jachtterrein, wildbeheereenheid
  pl: obwód łowiecki
  see: hunting

angling:
  de: Angeln, Angler
  en: angling
  es: pesca deportiva, pesca recreativa
  fr: pêche de loisir
  it: pesca sportiva
  nl: hengelsport, sportvisserij, hengelen
  pl: wędkarstwo, wędkowanie
  see: hunting and angling, fishing spot

fishing spot:
  de: Angelplatz, Angelstelle, Angelgewässer, Angelplätze
  en: fishing spot
  es: zonas de pesca, coto de pesca
  fr: parcours de pêche
  it: luoghi di pesca
  nl: vislocatie, visplaats, visstek, viswater, hengelplaats
  pl: łowisko
  see: angling

substation:
  de: Umspannwerk
  en: substation
  es: subestación
  fr: poste électrique
  it: sottostazione
  nl: hoogspanningsstation
  pl: stacja elektroenergetyczna
  see: power line, electricity grid, transformer station

transformer station:
  de: Trafostation
  en: transformer station
  es: centro de transformación
  fr: poste de transformation
  it: cabina elettrica
  nl: transformatorhuisje
  pl: stacja transformatorowa
  see: substation
