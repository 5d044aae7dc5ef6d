# Landforms, rocks, soils, surveying and instruments: narrow subjects of open data portals. See ../../compile.c.

gravel:
  de: Kies
  en: gravel
  es: grava
  fr: gravier
  it: ghiaia
  nl: grind
  pl: żwir
  see: gravel pit

clay soil:
  de: Tonboden, Lehm
  en: clay soil, clay
  es: arcilla
  fr: argile
  it: argilla
  nl: klei
  pl: glina
  broader: soil

limestone:
  de: Kalkstein
  en: limestone
  es: caliza
  fr: calcaire
  it: roccia calcarea
  nl: kalksteen
  pl: wapień
  broader: rock

sandstone:
  de: Sandstein
  en: sandstone
  es: arenisca
  fr: roche gréseuse
  it: arenaria
  nl: zandsteen
  pl: piaskowiec
  broader: rock

granite:
  de: Granit
  en: granite
  es: granito
  fr: granit
  it: roccia granitica
  nl: graniet
  pl: granit
  broader: rock

marble:
  de: Marmor
  en: marble
  es: mármol
  fr: marbre
  it: marmo
  nl: marmer
  pl: marmur
  broader: rock

gypsum:
  de: Gips
  en: gypsum
  es: yeso
  fr: gypse
  it: pietra da gesso
  nl: gips
  pl: gips

loess:
  de: Lössboden
  en: loess
  es: loess
  fr: loess
  it: loess
  nl: lössgrond
  pl: gleby lessowe
  broader: soil

peat:
  de: Torf
  en: peat
  es: turba
  et: turvas
  fi: turve
  fr: tourbe
  ga: móin
  hr: treset
  hu: tőzeg
  it: torba
  lt: durpės
  lv: kūdra
  nl: veengrond
  pl: torf
  see: wetland, fossil fuels, coal, lignite, hard coal, marsh, bog

sediment:
  de: Sediment
  en: sediment
  es: sedimento
  fr: sédiment
  it: depositi sedimentari
  nl: sediment
  pl: osady denne
  see: soil type

bedrock:
  de: Festgestein, Grundgebirge
  en: bedrock
  es: roca madre
  fi: kallioperä
  fr: substratum rocheux
  it: substrato roccioso
  nl: vast gesteente
  pl: podłoże skalne
  sv: berggrund
  see: geology
  broader: geology

lithology:
  de: Lithologie
  en: lithology
  es: litología
  fr: lithologie
  it: litologia
  nl: lithologie
  pl: litologia
  see: rock
  broader: geology

hydrogeology:
  de: Hydrogeologie
  en: hydrogeology
  es: hidrogeología
  fr: hydrogéologie
  it: idrogeologia
  nl: hydrogeologie
  pl: hydrogeologia
  see: groundwater level
  broader: geology

geomorphology:
  de: Geomorphologie
  en: geomorphology, landform
  es: geomorfología
  fr: géomorphologie
  it: geomorfologia
  nl: geomorfologie
  pl: geomorfologia
  see: landform

geological fault:
  de: tektonische Störung
  en: geological fault, fault line
  es: falla geológica
  fr: faille géologique
  it: faglia, faglie
  nl: breuklijn
  pl: uskok
  broader: geology

geosite:
  de: Geotop
  en: geosite, geotope
  es: lugar de interés geológico
  fr: géosite
  it: geosito
  nl: aardkundig monument
  pl: geostanowisko
  broader: geology

geopark:
  de: Geopark
  en: geopark
  es: geoparque
  fr: géoparc
  it: geoparco
  nl: geopark
  pl: geopark
  broader: geology

karst:
  de: Karst
  en: karst
  es: karst, kárstico
  fr: karst, karstique
  it: carsismo, carsico
  nl: karst
  pl: zjawiska krasowe
  broader: landform

sinkhole:
  de: Erdfall, Doline
  en: sinkhole
  es: socavón, socavones
  fr: doline
  it: voragine
  nl: zinkgat
  pl: zapadlisko
  see: ground motion, pothole
  broader: land subsidence

palaeontology:
  de: Paläontologie
  en: palaeontology, paleontology
  es: paleontología
  fr: paléontologie
  it: paleontologia
  nl: paleontologie
  pl: paleontologia
  see: fossils

fossils:
  de: Fossilien
  en: fossils
  es: fósiles
  fr: fossiles
  it: fossili
  nl: fossielen
  pl: skamieniałości
  see: palaeontology

mineral deposit:
  de: Lagerstätte
  en: mineral deposit, ore deposit
  es: yacimiento mineral
  fr: gisement minéral
  it: giacimento minerario
  nl: delfstoffen
  pl: złoża kopalin
  see: mining

opencast mine:
  de: Tagebau
  en: opencast mine, open-pit mine
  es: mina a cielo abierto
  fr: mine à ciel ouvert
  it: miniera a cielo aperto
  nl: dagbouw
  pl: kopalnia odkrywkowa
  broader: mining

spoil heap:
  de: Abraumhalde, Bergehalde
  en: spoil heap, slag heap
  es: escombrera
  fr: terril
  it: discarica mineraria
  nl: mijnsteenberg
  pl: hałda

copper:
  bg: ?мед
  cs: měď
  da: kobber
  de: Kupfer
  el: χαλκός
  en: copper
  es: mineral de cobre, cobre
  et: vask
  fi: kupari
  fr: cuivre
  ga: copar
  hr: bakar
  hu: réz
  it: minerale di rame, rame
  lt: varis
  lv: varš
  mt: ram
  nl: kopererts, koper
  pl: ruda miedzi, miedź
  pt: cobre
  ro: cupru
  sk: meď
  sl: baker
  sv: koppar
  see: metal, aluminium, silver, gold, zinc, scrap metal
  broader: metal

iron ore:
  de: Eisenerz
  en: iron ore
  es: mineral de hierro
  fr: minerai de fer
  it: minerale di ferro
  nl: ijzererts
  pl: ruda żelaza
  see: iron
  broader: raw material

uranium:
  de: Uran
  en: uranium
  es: uranio
  fr: uranium
  it: uranio
  nl: uranium
  pl: uran

slope gradient:
  de: Hangneigung, Geländeneigung
  en: slope gradient, terrain slope
  es: pendiente del terreno
  fr: pente du terrain
  it: pendenza, acclività
  nl: hellingsgraad
  pl: nachylenie terenu

valley:
  de: Täler, Flusstal
  en: valley
  es: valle fluvial
  fr: vallée
  it: vallata, fondovalle
  nl: vallei
  pl: dolina
  broader: landform

cliff:
  de: Klippe, Steilküste
  en: cliff
  es: acantilado
  fr: falaise
  it: falesia, scogliera
  nl: klif
  pl: klif
  broader: landform

canyon:
  de: Schlucht
  en: canyon, ravine
  es: barranco, desfiladero
  fr: ravin, canyon
  it: canyon, burrone
  nl: ravijn
  pl: wąwóz
  broader: landform

peninsula:
  de: Halbinsel
  en: peninsula
  es: península
  fr: péninsule, presqu'île
  it: penisola
  nl: schiereiland
  pl: półwysep
  see: island

heathland:
  de: Heidefläche, Heideland
  en: heathland
  es: brezal
  fr: lande à bruyère
  it: brughiera
  nl: heide
  pl: wrzosowisko
  broader: habitat

scrubland:
  de: Gebüsch
  en: scrubland, shrubland
  es: matorral
  fr: garrigue, broussailles
  it: macchia mediterranea, arbusteti
  nl: struweel
  pl: zarośla
  broader: habitat

polder:
  de: Polder
  en: polder
  es: pólder
  fr: polder
  it: polder
  nl: polder
  pl: polder

humus:
  bg: хумус
  cs: humus
  da: humus
  de: Humus
  en: humus, soil organic matter
  es: humus
  et: huumus
  fi: humus, humuksen
  fr: humus
  hr: humus
  hu: humusz
  it: humus
  lt: humusas
  lv: humuss
  nl: humus
  pl: próchnica gleby, próchnica
  ro: humus
  sk: humus
  sl: humus
  sv: mull
  see: soil analysis, soil fertility, organic matter

soil compaction:
  de: Bodenverdichtung
  en: soil compaction
  es: compactación del suelo
  fr: tassement du sol
  it: compattazione del suolo
  nl: bodemverdichting
  pl: zagęszczenie gleby

map sheet:
  de: Blattschnitt, Kartenblatt
  en: map sheet, sheet index
  es: hoja cartográfica
  fr: tableau d'assemblage
  it: quadro d'unione
  nl: bladindeling, kaartblad
  pl: arkusz mapy, skorowidz map

hillshade:
  de: Schummerung
  en: hillshade, shaded relief
  es: sombreado del relieve
  fr: ombrage du relief
  it: ombreggiatura del rilievo
  nl: reliëfschaduw
  pl: cieniowanie rzeźby
  see: digital terrain model

survey marker:
  da: fikspunkt
  de: Festpunkt, Höhenfestpunkt, Vermessungspunkt
  en: survey marker, geodetic control point, geodetic control points
  es: vértice geodésico, vértices geodésicos
  fi: kiintopiste
  fr: repère de nivellement, point géodésique
  hu: alappontok
  it: caposaldo, vertice trigonometrico, capisaldi, punti fiduciali, vertici geodetici
  nl: peilmerk, grondslagpunten
  pl: reper
  pt: vértices geodésicos
  sv: stompunkt
  see: surveying, geodetic network, land surveyor
  see nl: meetbouten

geodetic network:
  bg: геодезическа мрежа
  de: Festpunktfeld
  en: geodetic network
  es: red geodésica
  et: geodeetiline võrk
  fr: réseau géodésique
  it: rete geodetica
  nl: geodetisch net
  pl: osnowa geodezyjna
  see: survey marker, surveying, land surveyor

boundary stone:
  de: Grenzstein
  en: boundary stone
  es: mojón
  fr: borne frontière
  it: cippo di confine
  nl: grenspaal, grenssteen
  pl: kamień graniczny

geoid:
  de: Geoid
  en: geoid
  es: geoide
  fr: géoïde
  it: geoide
  nl: geoïde
  pl: geoida

gravimetry:
  de: Gravimetrie, Schwerefeld
  en: gravimetry
  es: gravimetría
  fr: gravimétrie
  it: gravimetria
  nl: gravimetrie
  pl: grawimetria
  broader: geophysics

geomagnetism:
  de: Erdmagnetfeld, Geomagnetik
  en: geomagnetism
  es: geomagnetismo
  fr: géomagnétisme
  it: geomagnetismo
  nl: aardmagnetisme
  pl: geomagnetyzm
  broader: geophysics

geophysics:
  de: Geophysik
  en: geophysics
  es: geofísica
  fr: géophysique
  it: geofisica
  nl: geofysica
  pl: geofizyka

geochemistry:
  de: Geochemie
  en: geochemistry
  es: geoquímica
  fr: géochimie
  it: geochimica
  nl: geochemie
  pl: geochemia

photogrammetry:
  de: Photogrammetrie
  en: photogrammetry
  es: fotogrametría
  fr: photogrammétrie
  it: fotogrammetria
  nl: fotogrammetrie
  pl: fotogrametria
  see: aerial photo, remote sensing

floor plan:
  bg: план на сградата
  de: Grundriss, Gebäudeplan
  en: floor plan
  es: plano de planta
  fi: pohjapiirros, pohjapiirroksen
  fr: plan d'étage
  ga: plean urláir
  hu: alaprajz
  it: planimetria dei locali, planimetria
  lt: patalpų planas
  lv: telpu plāns
  mt: pjanta tas-sulari
  nl: plattegrond gebouw
  pl: rzut kondygnacji, plan piętra
  pt: planta de piso
  ro: plan de etaj
  sl: tloris
  sv: planritning
  see: indoor positioning
  broader: building plan

biogeographical region:
  de: biogeografische Region
  en: biogeographical region
  es: región biogeográfica
  fr: région biogéographique
  it: regione biogeografica
  nl: biogeografische regio
  pl: region biogeograficzny

camera trap:
  de: Fotofalle, Wildkamera
  en: camera trap
  es: fototrampeo
  fr: piège photographique
  it: fototrappola
  nl: cameraval, wildcamera
  pl: fotopułapka

piezometer:
  de: Grundwassermessstelle
  en: piezometer
  es: piezómetro
  fr: piézomètre
  it: piezometro
  nl: peilbuis, peilput
  pl: piezometr
  see: water well, groundwater level

tide gauge:
  de: Küstenpegel
  en: tide gauge
  es: mareógrafo
  fr: marégraphe
  it: mareografo
  nl: getijmeter
  pl: mareograf
  see: tide
  broader: gauging station

seismometer:
  de: Seismometer, Seismograph
  en: seismometer, seismograph
  es: sismógrafo
  fr: sismomètre
  it: sismografo
  nl: seismometer
  pl: sejsmograf
  see: seismology
  broader: measuring instrument

anemometer:
  de: Windmesser
  en: anemometer
  es: anemómetro
  fr: anémomètre
  it: anemometro
  nl: windmeter
  pl: wiatromierz
  see: wind
  broader: measuring instrument

radiosonde:
  de: Radiosonde, Wetterballon
  en: radiosonde, weather balloon
  es: radiosondeo
  fr: radiosondage
  it: radiosondaggio
  nl: weerballon
  pl: radiosonda
  broader: measuring instrument

basalt:
  de: Basalt
  en: basalt
  es: basalto
  fr: basalte
  it: basalto
  nl: basalt
  pl: bazalt
  broader: rock

slate:
  de: Dachschiefer
  en: slate
  es: roca de pizarra
  fr: ardoise
  it: ardesia
  nl: leisteen
  pl: łupek
  broader: rock

chalk:
  de: Kreidefels
  en: chalk
  es: roca de creta
  fr: craie
  it: calcare cretaceo
  nl: krijtgesteente
  pl: kreda pisząca
  broader: rock

rock salt:
  de: Steinsalz
  en: rock salt
  es: sal gema
  fr: sel gemme
  it: salgemma
  nl: steenzout
  pl: sól kamienna
  see: salt mine

salt mine:
  de: Salzbergwerk
  en: salt mine
  es: mina de sal
  fr: mine de sel
  it: miniera di sale
  nl: zoutmijn, zoutwinning
  pl: kopalnia soli
  see: rock salt
  broader: mining

salt pan:
  de: Salzgarten
  en: salt pan, saltworks
  es: salinas marinas
  fr: marais salant
  it: salina marittima
  nl: zoutpan
  pl: warzelnia soli

sand extraction:
  de: Sandabbau, Sandgrube
  en: sand extraction
  es: extracción de arena
  fr: sablière
  it: cava di sabbia
  nl: zandwinning
  pl: piaskownia
  broader: mining

zinc:
  de: Zink
  en: zinc
  es: zinc, cinc
  fr: zinc
  it: zinco
  nl: zink
  pl: cynk
  pt: zinco
  ro: zinc
  see: metal, aluminium, silver, copper, gold, scrap metal
  broader: metal

nickel:
  de: Nickel
  en: nickel
  es: níquel
  fr: nickel
  it: nichel
  nl: nikkel
  pl: nikiel
  broader: metal

cobalt:
  de: Kobalt
  en: cobalt
  es: cobalto
  fr: cobalt
  it: cobalto
  nl: kobalt
  pl: kobalt
  broader: metal

moraine:
  de: Moräne
  en: moraine
  es: morrena
  fr: moraine
  it: morena
  nl: morene
  pl: morena
  see nl: stuwwal
  broader: landform

erratic boulder:
  de: Findling
  en: erratic boulder
  es: bloque errático
  fr: bloc erratique
  it: masso erratico
  nl: zwerfsteen
  pl: głaz narzutowy

rock outcrop:
  de: geologischer Aufschluss
  en: rock outcrop
  es: afloramiento rocoso
  fr: affleurement
  it: affioramento
  nl: gesteenteontsluiting
  pl: odsłonięcie geologiczne

stratigraphy:
  de: Stratigraphie
  en: stratigraphy
  es: estratigrafía
  fr: stratigraphie
  it: stratigrafia
  nl: stratigrafie
  pl: stratygrafia
  broader: geology

tectonics:
  de: Tektonik
  en: tectonics
  es: tectónica
  fr: tectonique
  it: tettonica
  nl: tektoniek
  pl: tektonika
  broader: geology

alluvium:
  de: Schwemmland
  en: alluvium, alluvial deposits
  es: depósitos aluviales
  fr: alluvions
  it: depositi alluvionali
  nl: alluvium
  pl: aluwia
  broader: sediment

debris flow:
  de: Murgang, Mure, Schlammlawine
  en: debris flow, mudslide
  es: flujo de detritos
  fr: lave torrentielle
  it: colata detritica
  nl: puinstroom, modderstroom
  pl: spływ gruzowy
  sv: slamström
  see: landslide, rockfall
  broader: landslide

geotechnics:
  de: Geotechnik
  en: geotechnics, geotechnical
  es: geotecnia, geotécnico
  fr: géotechnique
  it: geotecnica
  nl: geotechniek
  pl: geotechnika
  see: cone penetration test
  broader: civil engineering
  see de: Baugrund

meteorite:
  de: Meteorit
  en: meteorite
  es: meteorito
  fr: météorite
  it: caduta di meteoriti
  nl: meteoriet
  pl: meteoryt
