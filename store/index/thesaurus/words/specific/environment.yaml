# Waste, noise, water and nature: narrow subjects of open data portals. See ../../compile.c.

noise map:
  de: Lärmkarte, Lärmkartierung
  en: noise map
  es: mapa de ruido, mapa acústico
  fr: carte de bruit
  it: mappatura acustica, mappa del rumore, mappa acustica
  nl: geluidskaart, geluidsbelastingskaart, geluidsbelasting, geluidkaart, geluidscontouren, geluidcontouren, Lden
  pl: mapa hałasu, mapa akustyczna
  see: noise

heat map:
  de: Hitzekarte, Hitzebelastung
  en: heat stress map
  es: mapa de calor
  fr: carte de chaleur
  it: mappa del calore
  nl: hittekaart, hittestress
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
  es: acequia, cuneta
  fr: fossé
  it: fosso, canale di scolo
  nl: gracht, sloot, sloten
  pl: rów melioracyjny
  see: river

composting:
  de: Kompost, Kompostierung
  en: compost, composting
  es: compostaje
  fr: compostage
  it: compostaggio, compostiere
  nl: composteren, compost, compostvat, wormenhotel
  pl: kompostowanie, kompostownik
  see: biowaste

allotment:
  de: Kleingarten, Kleingärten, Schrebergarten, Schrebergärten, Gemeinschaftsgarten, Gemeinschaftsgärten
  en: allotment, community garden
  es: huerto urbano, huerto comunitario
  fr: jardin partagé, jardins familiaux
  it: orto urbano, orti urbani, orti comunali, orti sociali, orti condivisi
  nl: volkstuin, samentuin, moestuin, buurttuin, buurtmoestuin, volkstuinpark, volkstuincomplex
  pl: ogródki działkowe, ogrody działkowe, ogród społeczny
  see: garden

soil sealing:
  de: Flächenverbrauch, Bodenversiegelung, Versiegelung
  en: soil sealing, land take
  es: sellado del suelo
  fr: artificialisation des sols
  it: consumo di suolo, consumo del suolo
  nl: verharding, ruimtebeslag
  pl: uszczelnienie gleby
  see: land use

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
  nl: windturbine, windmolen
  pl: turbina wiatrowa, wiatrak, elektrownia wiatrowa
  see: wind power

waste collection calendar:
  de: Abfallkalender, Abfuhrkalender, Müllkalender, Abfuhrtermine, Abfuhrbezirk
  en: waste collection calendar
  es: calendario de recogida
  fr: calendrier de collecte
  it: calendario raccolta, calendario rifiuti, giorni di raccolta, ecocalendario
  nl: afvalkalender, inzamelkalender, ophaalkalender, ophaalroute, ophaalzone, inzameldagen, ophaaldagen, inzamelgebied, afvalwijzer
  pl: harmonogram wywozu, harmonogram odbioru odpadów, harmonogram wywozu śmieci
  see: waste collection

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
  de: Altkleidercontainer, Altkleider
  en: clothing bank
  es: contenedor de ropa
  fr: conteneur textile
  it: indumenti usati, abiti usati, raccolta indumenti
  nl: textielcontainer, kledingcontainer, textielbak, textielinzameling
  pl: kontener na odzież, pojemniki na odzież, kontenery na odzież
  see: waste container

used cooking oil:
  de: Altspeiseöl, Altöl
  en: used cooking oil
  es: aceite usado
  fr: huiles usagées
  it: oli esausti, olio esausto, oli vegetali esausti, olio usato
  nl: frituurvet, frituurolie
  pl: zużyty olej
  see: recycling

dog waste:
  de: Hundekot, Hundekotbeutel
  en: dog waste
  es: excrementos caninos, bolsas para excrementos, cacas de perro
  fr: déjections canines
  it: deiezioni canine
  nl: hondenpoep
  pl: psie odchody
  see: dog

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
  de: Bodenkarte, Bodenart, Bodentyp
  en: soil map
  es: mapa de suelos, edafología
  fr: carte des sols, pédologie
  it: carta dei suoli, carta pedologica
  nl: bodemkaart, bodemtype
  pl: mapa glebowa, mapa gleb
  see: soil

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
  de: Gewässer, Gewässernetz, Oberflächengewässer, Wasserfläche
  en: hydrography, surface water
  es: hidrografía, aguas superficiales, masas de agua
  fr: hydrographie, eaux de surface
  it: idrografia, acque superficiali, reticolo idrografico
  nl: oppervlaktewater, wateroppervlakte, hydrografie
  pl: hydrografia, wody powierzchniowe
  see: river, lake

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
  nl: waterput, peilput
  pl: studnia, studnie
  see: groundwater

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
  it: bonifica idraulica, consorzio di bonifica
  nl: afwatering, drainage
  pl: melioracja, odwodnienie
  see: ditch

river bank:
  de: Ufer, Uferzone
  en: river bank
  es: ribera, orilla
  fr: berge
  it: sponde, fascia ripariale
  nl: oever, oeverzone, waterrand, beschoeiing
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
  es: aguas costeras, aguas de transición
  fr: eaux côtières
  it: acque marino costiere, acque costiere, acque di transizione
  nl: kustwater
  pl: wody przybrzeżne
  see: sea, coast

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
  nl: ?hagen, houtkant, heg, heggen
  pl: żywopłot
  see: green space

meadow:
  de: Wiese, Grünland
  en: meadow, grassland
  es: pradera, ?prado
  fr: prairie
  it: ?prati
  nl: grasland, weiland
  pl: łąka
  see: pasture

veteran tree:
  de: Naturdenkmal, Baumdenkmal
  en: veteran tree
  es: árboles singulares, árboles monumentales
  fr: arbre remarquable
  it: alberi monumentali, alberi di pregio, alberi secolari, piante monumentali
  nl: monumentale bomen, waardevolle bomen, bijzondere bomen, beschermde bomen, beschermwaardige bomen
  pl: pomnik przyrody, pomniki przyrody
  see: tree

tree felling:
  de: Baumfällung, gefällte Bäume
  en: tree felling
  es: tala de árboles, árboles talados
  fr: abattage d'arbres
  it: abbattimento alberi, alberi abbattuti, abbattimenti
  nl: kapvergunning, bomenkap, kapmachtiging, vellen, gekapte bomen, te kappen bomen, kaplijst, velling, houtopstand
  pl: wycinka drzew, wycięte drzewa
  see: tree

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
  de: Grünzug, Grünkorridor, Biotopverbund
  en: green corridor
  es: corredor verde, corredor ecológico
  fr: trame verte
  it: rete ecologica, corridoio ecologico
  nl: groenas, groenstructuur
  pl: korytarz ekologiczny
  see: green space

vegetation index:
  de: Vegetationsindex, NDVI
  en: vegetation index
  es: índice de vegetación, NDVI
  fr: indice de végétation, NDVI
  it: indice di vegetazione, NDVI
  nl: vegetatie-index, NDVI
  pl: wskaźnik wegetacji, NDVI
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
  de: Streuner, Fundtiere, streunende Katzen, streunende Hunde, Katzenkolonie, Straßenkatzen
  en: stray animals
  es: animales abandonados, colonias felinas
  fr: animaux errants
  it: randagismo, colonie feline, oasi feline, randagi, cani vaganti
  nl: zwerfkatten, zwerfdieren, zwerfkattenbeleid
  pl: bezdomne zwierzęta, bezdomne koty, bezdomne psy, koty wolno żyjące
  see: animal shelter

hunting:
  de: Jagd, Jagdrevier, Jagdgebiet, Jäger
  en: hunting
  es: caza, coto de caza, cazador, cinegético
  fr: chasse, chasseur
  it: caccia, venatorio, cacciatori, ambiti territoriali di caccia, faunistico venatorio
  nl: jachtgebied, jagers, ?jacht, wildbeheereenheid, jachtterrein, jachtplan
  pl: łowiectwo, polowanie, obwód łowiecki, myśliwi
  see: hunting and angling

angling:
  de: Angeln, Angelplatz, Angelstelle, Angler, Angelgewässer, Angelplätze
  en: angling, fishing spot
  es: pesca deportiva, pesca recreativa, zonas de pesca, coto de pesca
  fr: pêche de loisir
  it: pesca sportiva
  nl: hengelsport, vislocatie, visplaats, sportvisserij, hengelen, visstek, viswater, hengelplaats
  pl: wędkarstwo, łowisko, wędkowanie
  see: hunting and angling

substation:
  de: Umspannwerk, Trafostation
  en: substation
  es: subestación
  fr: poste électrique
  it: cabina elettrica, sottostazione
  nl: hoogspanningsstation
  pl: stacja transformatorowa
  see: power line, electricity grid
