# Plants and animals: narrow subjects of open data portals. See ../../compile.c.

oak:
  de: Eiche
  en: oak
  es: roble
  fr: chêne
  it: quercia, querce
  nl: eik, eiken
  pl: dąb szypułkowy, dęby
  broader: tree

beech:
  de: Rotbuche
  en: beech
  es: haya común
  fr: hêtre commun
  it: faggio
  nl: beuk
  pl: buk zwyczajny
  see: beech forest
  broader: tree

beech forest:
  de: Buchenwald
  en: beech forest
  es: hayedo
  fr: hêtraie
  it: faggeta
  nl: beukenbos
  pl: buczyna
  see: beech
  broader: forest

pine tree:
  de: Kiefernbaum
  en: pine tree
  es: pinos
  fr: ?pins
  it: pino
  nl: dennenboom
  pl: sosna
  see: pine forest, Scots pine
  broader: tree

Scots pine:
  de: Waldkiefer
  en: Scots pine
  es: pino silvestre
  fr: pin sylvestre
  it: pino silvestre
  nl: grove den
  pl: sosna zwyczajna
  see: pine tree, pine forest
  broader: pine tree

pine forest:
  de: Kiefernwald
  en: pine forest
  es: pinar
  fr: pinède
  it: pineta
  nl: dennenbos
  pl: bór sosnowy
  see: pine tree, Scots pine
  broader: forest

spruce:
  de: Fichte
  en: spruce
  es: pícea
  fr: épicéa commun, pessière
  it: abete rosso
  nl: fijnspar
  pl: świerk
  broader: tree

fir tree:
  de: Tanne
  en: fir tree
  es: abeto
  fr: sapin
  it: abeti
  pl: jodła
  see: silver fir
  broader: tree

silver fir:
  de: Weißtanne
  en: silver fir
  es: abeto blanco
  fr: sapin pectiné
  it: abete bianco
  nl: zilverspar
  pl: jodła pospolita
  see: fir tree
  broader: fir tree

birch:
  de: Birke
  en: birch
  es: abedul
  fr: bouleau
  it: betulla
  nl: berk
  pl: brzoza
  broader: tree

maple:
  de: Ahorn
  en: maple
  es: arce
  fr: érable
  it: acero
  nl: esdoorn
  pl: klon zwyczajny
  see it: acero campestre
  broader: tree

linden:
  de: Lindenbaum, Winterlinde
  en: linden, lime tree
  es: tilo
  fr: tilleul
  it: tiglio, tigli
  nl: lindeboom
  pl: lipa drobnolistna
  broader: tree

poplar:
  de: Pappel
  en: poplar
  es: chopo, álamo
  fr: peuplier
  it: pioppo, pioppeto
  nl: populier
  pl: topola
  broader: tree

willow:
  de: Weidenbaum
  en: willow
  es: sauceda, sauces
  fr: saule
  it: salice
  nl: wilg
  pl: wierzba
  see de: Kopfweide
  see es: sauce llorón
  see nl: knotwilg
  broader: tree

elm:
  de: Ulmenbaum, Bergulme
  en: elm
  es: olmo
  fr: orme
  it: olmo
  nl: iep
  pl: wiąz pospolity
  broader: tree

ash tree:
  de: Esche
  en: ash tree
  es: fresno
  fr: frêne
  it: frassino
  nl: essenboom
  pl: jesion
  broader: tree

alder:
  de: Erle, Schwarzerle
  en: alder
  es: aliso
  fr: aulne
  it: ontano
  nl: zwarte els
  pl: olsza, olcha
  broader: tree

larch:
  de: Lärche
  en: larch
  es: alerce
  fr: mélèze
  it: larice
  nl: lariks
  pl: modrzew
  broader: tree

plane tree:
  de: Platane
  en: plane tree
  es: plátano de sombra
  fr: platane
  it: platano
  nl: plataan
  pl: platan
  broader: tree

palm tree:
  de: Palme
  en: palm tree
  es: palmera
  fr: palmier
  it: palmizio, palmeto
  nl: palmboom
  pl: palma
  broader: tree

cork oak:
  de: Korkeiche
  en: cork oak
  es: alcornoque
  fr: chêne-liège
  it: sughera
  nl: kurkeik
  pl: dąb korkowy
  broader: oak

eucalyptus:
  de: Eukalyptus
  en: eucalyptus
  es: eucalipto
  fr: eucalyptus
  it: eucalipto
  nl: eucalyptus
  pl: eukaliptus
  broader: tree

conifer:
  de: Nadelbaum
  en: conifer
  es: conífera
  fr: conifère, résineux
  it: conifere
  nl: naaldboom
  pl: drzewa iglaste
  see: coniferous forest
  broader: tree

coniferous forest:
  de: Nadelwald
  en: coniferous forest
  es: bosque de coníferas
  fr: forêt de conifères
  it: bosco di conifere
  nl: naaldbos
  pl: las iglasty
  see: conifer
  broader: forest

broadleaved forest:
  de: Laubwald
  en: broadleaved forest
  es: bosque de frondosas
  fr: forêt de feuillus
  it: bosco di latifoglie
  nl: loofbos
  pl: las liściasty
  see: deciduous tree
  broader: forest

deciduous tree:
  de: Laubbaum
  en: deciduous tree, broadleaved tree
  es: frondosas
  fr: feuillus
  it: latifoglie
  nl: loofboom
  pl: drzewa liściaste
  see: broadleaved forest
  broader: tree

fruit tree:
  da: frugttræer
  de: Obstbaum, Obstbäume
  el: οπωροφόρα
  en: fruit tree
  es: árbol frutal, frutales, árboles frutales
  fi: hedelmäpuut
  fr: arbre fruitier
  hu: gyümölcsfa
  it: albero da frutto
  nl: fruitboom, fruitbomen
  pl: drzewa owocowe
  pt: árvores de fruto
  sv: fruktträd
  see: fruit, orchard, apple, pear, plum, cherry
  broader: tree

tree canopy:
  de: Baumkrone
  en: tree canopy
  es: copas de los árboles
  fr: canopée
  it: chioma
  nl: boomkroon
  pl: korony drzew
  see: canopy cover

canopy cover:
  de: Baumkronenbedeckung
  en: canopy cover, tree cover
  es: cobertura arbórea
  fr: couvert arboré
  it: copertura arborea
  nl: kroonbedekking
  pl: pokrycie koronami drzew
  see: tree canopy

tree planting:
  bg: засаждане на дървета
  cs: výsadba stromů
  de: Baumpflanzung, Neupflanzung, Nachpflanzung, Bäume pflanzen
  el: δεντροφύτευση
  en: tree planting, plant a tree
  es: plantación de árboles, plantar árboles
  fr: plantation d'arbres
  hr: sadnja stabala
  hu: faültetés
  it: piantumazione, nuovi alberi, alberi piantati, messa a dimora, piantare alberi
  nl: boomaanplant, aanplant, herplant, nieuwe bomen, geplante bomen
  pl: nasadzenia drzew, sadzenie drzew
  pt: plantar árvores
  ro: plantare copaci
  sk: výsadba stromov
  sl: sajenje dreves
  see: tree, urban trees, tree inventory, tree felling, street tree, pruning
  see it: bilancio arboreo

tree nursery:
  de: Baumschule
  en: tree nursery
  es: vivero forestal
  fr: pépinière forestière
  it: vivaio forestale
  nl: boomkwekerij
  pl: szkółka leśna
  broader: plant nursery

pruning:
  de: Baumschnitt, Gehölzschnitt
  el: κλάδεμα δέντρων
  en: pruning
  es: poda de árboles, podas, poda
  fr: élagage
  it: potatura, potature
  nl: snoeien
  pl: przycinanie drzew
  pt: poda
  ro: toaletare copaci
  see: tree, urban trees, tree inventory, tree planting, tree felling, street tree

afforestation:
  bg: залесяване
  de: Aufforstung
  en: afforestation
  es: forestación
  fr: boisement
  it: rimboschimento
  nl: bebossing
  pl: zalesianie
  see: reforestation, nature restoration
  broader: tree planting

reforestation:
  de: Wiederaufforstung
  en: reforestation
  es: reforestación, repoblación forestal
  fr: reboisement
  it: riforestazione
  nl: herbebossing
  pl: odnowienie lasu
  see: afforestation
  broader: afforestation

deadwood:
  de: Totholz
  en: deadwood
  es: madera muerta
  fr: bois mort
  it: legno morto
  nl: dood hout
  pl: martwe drewno

old-growth forest:
  de: Urwald
  en: old-growth forest, primeval forest
  es: bosque primario
  fr: forêt primaire
  it: foresta vetusta
  nl: oerbos
  pl: las pierwotny, starodrzew
  broader: forest

riparian forest:
  de: Auwald, Auenwald
  en: riparian forest
  es: bosque de ribera
  fr: ripisylve
  it: bosco ripariale
  nl: ooibos
  pl: las łęgowy
  broader: forest

lawn:
  cs: trávník
  de: Rasenfläche
  en: lawn
  es: césped
  fi: nurmikko
  fr: pelouse, gazon
  hr: travnjaci
  it: tappeto erboso
  nl: gazon, grasveld
  pl: trawnik
  sk: trávnik
  see: green space, mowing, grass
  broader: green space

mowing:
  bg: косене на трева
  cs: sečení trávy
  de: Mahd, Mähplan, Mähflächen
  en: mowing
  es: siega
  fr: fauchage
  hr: košnja trave
  it: sfalcio, sfalci, taglio erba
  nl: maaien, maaibeheer, maaiplan, maaikaart, maaischema
  pl: koszenie
  sk: kosenie
  see: green space, lawn

moss:
  de: Moose
  en: moss, mosses
  es: musgo
  fr: bryophytes
  it: briofite
  nl: mossen
  pl: mchy, mszaki
  broader: plant

lichen:
  de: Flechten
  en: lichen
  es: liquen, líquenes
  fr: lichen
  it: licheni
  nl: korstmos
  pl: porosty

fern:
  de: Farn
  en: fern
  es: helecho
  fr: fougère
  it: felce
  nl: varenplant
  pl: paproć, paprocie
  broader: plant

orchid:
  de: Orchidee
  en: orchid
  es: orquídea
  fr: orchidée
  it: orchidea
  nl: orchidee
  pl: storczyk
  broader: plant

reed bed:
  de: Schilf, Röhricht
  en: reed bed, reeds
  es: carrizal
  fr: roselière
  hu: nádas
  it: canneto
  nl: rietland
  pl: trzcinowisko, szuwary
  broader: wetland

seagrass:
  de: Seegras
  en: seagrass
  es: pradera marina
  fr: herbier marin
  it: fanerogame marine
  nl: zeegras
  pl: trawa morska
  see: Posidonia
  broader: aquatic plant

Posidonia:
  de: Neptungras
  en: Posidonia, Neptune grass
  es: posidonia
  fr: posidonie
  it: posidonia
  nl: Neptunusgras
  pl: posidonia
  see: seagrass
  broader: seagrass

giant hogweed:
  da: kæmpebjørneklo
  de: Riesenbärenklau, Herkulesstaude
  en: giant hogweed
  es: perejil gigante
  et: karuputk
  fi: jättiputki
  fr: berce du Caucase
  it: panace di Mantegazza
  lt: Sosnovskio barštis, Sosnovskio barščio
  lv: latvānis
  nl: reuzenberenklauw
  pl: barszcz Sosnowskiego
  sv: jätteloka
  see: invasive species, weed control, Asian hornet
  broader: invasive species

knotweed:
  de: Staudenknöterich
  en: knotweed
  es: hierba nudosa
  fr: renouée du Japon
  it: poligono del Giappone
  nl: duizendknoop, Japanse duizendknoop
  pl: rdestowiec
  sv: parkslide
  see: invasive species
  broader: invasive species

tulip:
  da: tulipaner
  de: Tulpe
  en: tulip
  es: tulipán
  fr: tulipe
  hu: tulipán
  it: tulipano
  nl: tulp, tulpen
  pl: tulipan
  sv: tulpaner
  see: flowers, florist, rose, ornamental plants, plant nursery
  broader: flowers

lavender:
  de: Lavendel
  en: lavender
  es: lavanda
  fr: lavande
  it: lavandeto
  nl: lavendel
  pl: lawenda
  broader: plant

medicinal plant:
  bg: лечебни растения
  cs: léčivé rostliny, léčivé byliny
  de: Heilpflanze, Arzneipflanze
  en: medicinal plant
  es: planta medicinal, plantas medicinales
  et: ravimtaimed
  fr: plante médicinale, plantes médicinales
  hr: ljekovito bilje
  hu: gyógynövény
  it: piante officinali
  lt: vaistažolės
  lv: ārstniecības augi
  nl: geneeskrachtige plant, geneeskrachtige kruiden
  pl: rośliny lecznicze, zioła lecznicze
  pt: plantas medicinais
  ro: plante medicinale
  sk: liečivé rastliny
  sl: zdravilne rastline
  see: alternative medicine, herbs, homeopathy, acupuncture
  broader: plant

herbarium:
  de: Herbarium
  en: herbarium
  es: herbario
  fr: herbier botanique, herbier
  it: erbario
  nl: herbarium
  pl: zielnik
  see: botany

mammal:
  de: Säugetier
  en: mammal
  es: mamífero
  fr: mammifère
  it: mammifero
  nl: zoogdier
  pl: ssak, ssaki
  broader: wildlife

bats:
  de: Fledermaus, Fledermäuse
  en: bats
  es: murciélago, quirópteros
  fr: chauve-souris, chiroptères
  it: pipistrello, chirotteri
  nl: vleermuis, vleermuizen
  pl: nietoperz
  broader: mammal

beaver:
  de: Biber
  en: beaver
  es: castor
  fr: castor
  it: castoro
  nl: bever
  pl: bóbr, bobry
  broader: mammal

otter:
  de: Fischotter
  en: otter
  es: nutria europea
  fr: loutre
  it: lontra
  nl: otter
  pl: wydra
  broader: mammal

fox:
  de: Fuchs, Füchse
  en: fox
  es: zorro
  fr: renard
  it: volpe
  nl: vossen
  pl: lis rudy, lisy
  broader: wildlife

badger:
  de: Dachse
  en: badger
  es: tejón
  fr: blaireau
  it: tasso europeo
  nl: ?das
  pl: borsuk
  broader: wildlife
  see de: Dachsbau
  see nl: dassenburcht

deer:
  da: hjorte
  de: Hirsch
  en: deer
  es: ciervo
  fr: cervidés
  hu: szarvas
  it: cervo
  nl: hert, herten
  pl: jeleń
  see: red deer, wildlife, animal, wild boar, roe deer, moose
  broader: wildlife

red deer:
  de: Rotwild, Rothirsch
  en: red deer
  es: ciervo rojo
  fr: cerf élaphe
  it: cervo nobile
  nl: edelhert
  pl: jeleń szlachetny
  see: deer
  broader: deer

roe deer:
  bg: сърна
  cs: srnec
  da: rådyr
  de: Reh, Rehwild, Rehe
  en: roe deer
  es: corzo
  fr: chevreuil
  hr: srna
  it: capriolo
  nl: reeën
  pl: sarna
  sk: srnec
  sl: srna
  sv: rådjur
  see: wildlife, animal, wild boar, deer, moose
  broader: wildlife

moose:
  de: Elch
  en: moose
  es: alce
  et: põder
  fi: hirvi
  fr: élan d'Europe
  it: alce
  lv: alnis
  nl: eland
  pl: łoś euroazjatycki
  sv: älg
  see: wildlife, animal, wild boar, roe deer, deer
  broader: wildlife

reindeer:
  de: Rentiere
  en: reindeer
  es: renos
  fr: renne sauvage
  it: renna
  nl: rendier
  pl: renifer
  see de: Rentierzucht
  broader: deer

bison:
  de: Wisent
  en: bison
  es: bisonte
  fr: bison
  it: bisonte
  nl: wisent
  pl: żubr
  broader: wildlife

chamois:
  de: Gämse
  en: chamois
  es: rebeco
  fr: chamois
  it: camoscio
  nl: alpengems
  pl: kozica
  broader: wildlife

hare:
  de: Feldhase
  en: hare
  es: liebre
  fr: lièvre
  hr: zec
  it: lepre
  nl: haas
  pl: zając szarak
  sl: zajec, zajca
  see: pet, cat, rabbit, pet shop
  broader: wildlife

rabbit:
  bg: заек
  cs: králík
  da: kanin
  de: Kaninchen
  en: rabbit
  es: conejo
  fi: kani
  fr: lapin
  it: coniglio, conigli
  mt: fniek, fenek
  nl: konijn
  pl: królik
  sk: králik
  sv: kanin
  see: pet, poultry, cat, pet shop, hare

hedgehog:
  de: Igel
  en: hedgehog
  es: erizo
  fr: hérisson
  it: riccio europeo
  nl: egel
  pl: jeż europejski
  broader: mammal

squirrel:
  de: Eichhörnchen
  en: squirrel
  es: ardilla
  fr: écureuil
  it: scoiattolo
  nl: eekhoorn
  pl: wiewiórka
  broader: mammal

hamster:
  de: Hamster
  en: hamster
  es: hámster
  fr: hamster
  it: criceto
  nl: hamster
  pl: chomik
  see: pet
  see de: Feldhamster
  broader: rodent

raccoon:
  de: Waschbär
  en: raccoon
  es: mapache
  fr: raton laveur
  it: procione
  nl: wasbeer
  pl: szop pracz
  broader: mammal

wildcat:
  de: Wildkatze
  en: wildcat
  es: gato montés
  fr: chat forestier
  it: gatto selvatico
  nl: wilde kat
  pl: żbik
  broader: mammal

brown bear:
  bg: мечка
  cs: medvěd
  da: bjørn
  de: Braunbär, Bär
  el: αρκούδα
  en: brown bear, bear
  es: oso pardo, oso, osos
  et: karu
  fi: karhu
  fr: ours brun, ours
  ga: béar
  hr: medvjed
  hu: medve
  it: orso, orso bruno, orsi
  lt: lokys
  lv: lācis
  mt: ors
  nl: bruine beer, ?beer
  pl: niedźwiedź
  pt: urso
  ro: urs, urși
  sk: medveď
  sl: medved, medvedje
  sv: björn
  see: wolf, large carnivores, lynx
  broader: large carnivores

rodent:
  de: Nagetier
  en: rodent
  es: roedor
  fr: rongeur
  it: roditore
  nl: knaagdier
  pl: gryzoń, gryzonie
  see: rodent control
  broader: mammal

donkey:
  de: Esel
  en: donkey
  es: asno
  fr: âne
  it: asino
  nl: ezel
  pl: osioł, osły
  broader: livestock

buffalo:
  de: Büffel
  en: buffalo
  es: búfalo
  fr: buffle
  it: bufalini
  nl: buffel
  pl: bawół
  broader: livestock

pigeon:
  de: Stadttaube, Tauben
  en: pigeon
  es: paloma
  fr: pigeon
  it: piccione
  nl: duif, duiven
  pl: gołąb, gołębie
  broader: birds

gull:
  de: Möwe
  en: gull, seagull
  es: gaviota
  fr: mouette, goéland
  it: gabbiano
  nl: meeuw
  pl: mewa
  broader: birds

stork:
  bg: щъркел
  cs: čáp
  de: Storch, Störche, Weißstorch
  en: stork
  es: cigüeña
  fr: cigogne
  hr: roda
  hu: gólya
  it: cicogna
  nl: ooievaar
  pl: bocian
  ro: barză
  sk: bocian
  sl: štorklja
  see: birds, ornithology, breeding bird, birdwatching
  broader: birds

swan:
  de: Höckerschwan, Schwäne
  en: swan
  es: cisne
  fi: joutsen
  fr: cygne
  it: cigno
  nl: zwaan, zwanen
  pl: łabędź, łabędzie
  broader: birds

goose:
  de: Gans, Gänse
  en: goose, geese
  es: ganso, ánsar
  fr: oie
  hu: liba
  it: oche
  nl: ganzen
  pl: gęś, gęsi
  see: birds
  broader: birds

duck:
  de: Enten
  en: duck
  es: pato
  fr: canard
  hu: kacsa
  it: anatra
  nl: eend
  pl: kaczka
  broader: birds

eagle:
  de: Adler
  en: eagle
  es: águila
  fr: aigle
  it: aquile
  nl: arend
  pl: orzeł, orły
  sv: örn
  see it: aquila reale
  broader: bird of prey

owl:
  de: Eule
  en: owl
  es: búho
  fr: hibou, hiboux
  it: gufo
  nl: uil
  pl: sowa
  see es: lechuza
  broader: birds

vulture:
  de: Geier
  en: vulture
  es: buitre
  fr: vautour
  it: avvoltoio
  nl: gieren
  pl: sępy
  see nl: vale gier
  see pl: sęp płowy
  broader: bird of prey

bird of prey:
  de: Greifvogel, Greifvögel
  en: bird of prey, raptor
  es: aves rapaces
  fr: rapace
  it: rapaci
  nl: roofvogel
  pl: ptaki drapieżne
  broader: birds

woodpecker:
  de: Specht
  en: woodpecker
  es: pájaro carpintero
  fr: picidés
  it: picchi
  nl: specht
  pl: dzięcioł
  see fr: pic épeiche
  see it: picchio rosso
  broader: birds

sparrow:
  de: Sperling, Spatz
  en: sparrow
  es: gorrión
  fr: moineau
  it: passero domestico
  nl: huismus
  pl: wróbel
  broader: birds

heron:
  de: Reiher, Graureiher
  en: heron
  es: garza
  fr: héron
  it: airone
  nl: reiger
  pl: czapla
  broader: birds

cormorant:
  de: Kormoran
  en: cormorant
  es: cormorán
  fr: cormoran
  it: cormorano
  nl: aalscholver
  pl: kormoran
  broader: birds

waterfowl:
  de: Wasservogel, Wasservögel
  en: waterfowl, waterbird
  es: aves acuáticas
  fr: oiseaux d'eau
  it: uccelli acquatici
  nl: watervogel
  pl: ptaki wodne
  see: wader
  broader: birds

seabird:
  de: Seevogel, Seevögel
  en: seabird
  es: aves marinas
  fr: oiseaux marins
  it: uccelli marini
  nl: zeevogel
  pl: ptaki morskie
  broader: birds

breeding bird:
  da: ynglefugle
  de: Brutvogel, Brutvögel
  en: breeding bird
  es: aves nidificantes
  fi: pesivät linnut
  fr: oiseaux nicheurs
  it: uccelli nidificanti
  nl: broedvogel, broedvogels
  pl: ptaki lęgowe
  sv: häckande fåglar
  see: birds, ornithology, stork, birdwatching, nest
  broader: birds

migratory bird:
  de: Zugvogel
  en: migratory bird
  es: aves migratorias
  fr: oiseaux migrateurs
  it: uccelli migratori
  nl: trekvogel
  pl: ptaki wędrowne
  see: birds, bird migration
  broader: birds

bird migration:
  de: Vogelzug
  en: bird migration
  es: migración de aves
  fr: migration des oiseaux
  it: migrazione degli uccelli
  nl: vogeltrek
  pl: migracja ptaków
  see: migratory bird, birds

nest box:
  de: Nistkasten
  en: nest box, birdhouse
  es: caja nido
  fr: nichoir
  it: cassetta nido
  nl: nestkast
  pl: budka lęgowa
  see: birds

toad:
  da: tudser
  de: Kröte
  en: toad
  es: sapo común
  fr: crapaud
  it: rospo
  nl: gewone pad, padden
  pl: ropucha
  sv: paddor
  see: amphibians, snake, reptiles, frog, turtle, lizard
  see nl: paddentrek
  broader: amphibians

newt:
  de: Molch
  en: newt
  es: tritón
  fr: triton
  it: tritone
  nl: watersalamander
  pl: traszka
  see: crested newt, amphibians
  broader: amphibians

crested newt:
  de: Kammmolch
  en: crested newt
  es: tritón crestado
  fr: triton crêté
  it: tritone crestato
  nl: kamsalamander
  pl: traszka grzebieniasta
  see: newt
  broader: newt

butterfly:
  bg: пеперуди
  cs: motýli
  da: sommerfugle
  de: Schmetterling, Tagfalter, Schmetterlinge
  el: πεταλούδες
  en: butterfly, butterflies
  es: mariposa, mariposas
  et: liblikad
  fi: perhoset, perhonen
  fr: papillon, papillons
  ga: féileacáin
  hr: leptiri
  hu: lepkék, pillangó, lepke
  it: farfalla, farfalle
  lt: drugeliai
  lv: tauriņi
  mt: friefet, farfett
  nl: vlinder, vlinders
  pl: motyl, motyle
  pt: borboletas
  ro: fluturi
  sk: motýle
  sl: metulji
  sv: fjärilar
  see: insects, ants, wasp, beetle, pollinator, moth
  broader: insects

dragonfly:
  de: Libelle
  en: dragonfly
  es: libélula, odonatos
  fr: libellule, odonates
  it: libellula, odonati
  nl: libellen
  pl: ważki różnoskrzydłe
  broader: insects

beetle:
  cs: brouci
  de: Käfer
  en: beetle
  es: escarabajo, coleópteros
  fr: coléoptère
  it: coleottero
  nl: kever, kevers
  pl: chrząszcz
  sk: chrobáky
  sv: skalbaggar
  see: insects, butterfly, ants, wasp, pollinator
  broader: insects

processionary moth:
  de: Eichenprozessionsspinner
  en: processionary moth
  es: procesionaria
  fr: chenille processionnaire
  it: processionaria
  nl: eikenprocessierups, processierups
  pl: korowódka
  broader: plant pests

hornet:
  de: Hornisse
  en: hornet
  es: avispón
  fr: frelon, frelons
  it: calabrone, calabroni
  nl: hoornaar
  pl: szerszeń
  see: Asian hornet, insects, wasp
  broader: insects

Asian hornet:
  de: Asiatische Hornisse
  en: Asian hornet
  es: avispa asiática
  fr: frelon asiatique
  it: vespa velutina
  nl: Aziatische hoornaar
  pl: szerszeń azjatycki
  pt: vespa asiática
  see: hornet, invasive species, giant hogweed
  broader: invasive species

bumblebee:
  de: Hummel
  en: bumblebee
  es: abejorro
  fr: bourdon terrestre
  it: bombo terrestre
  nl: hommel
  pl: trzmiel
  broader: insects

ants:
  bg: мравки
  cs: mravenci
  de: Ameise, Ameisen
  en: ants
  es: hormiga
  fi: muurahainen
  fr: fourmi
  hr: mravi
  hu: hangya
  it: formiche
  nl: mieren
  pl: mrówka, mrówki, mrówek
  sk: mravce
  sl: mravlje
  see: insects, butterfly, wasp, beetle, pollinator
  broader: insects

spiders:
  de: Spinnentiere
  en: spiders
  es: araña
  fr: araignée
  it: ragno
  nl: spinachtigen
  pl: pająk
  broader: invertebrate

grasshopper:
  de: Heuschrecke
  en: grasshopper
  es: saltamontes
  fr: sauterelle, criquet
  it: cavalletta
  nl: sprinkhaan
  pl: pasikonik
  see: locust
  broader: insects

locust:
  de: Wanderheuschrecke
  en: locust
  es: langosta migratoria
  fr: criquet migrateur
  it: locusta
  nl: treksprinkhaan
  pl: szarańcza
  see: grasshopper
  broader: grasshopper

snail:
  de: Schnecke
  en: snail
  es: caracol
  fr: escargot
  it: lumaca, lumache
  nl: landslakken
  pl: ślimak
  broader: invertebrate

earthworm:
  de: Regenwurm
  en: earthworm
  es: lombriz
  fr: ver de terre, lombric
  it: lombrico
  nl: regenworm
  pl: dżdżownica
  broader: invertebrate

invertebrate:
  de: Wirbellose
  en: invertebrate
  es: invertebrado
  fr: invertébré
  it: invertebrati
  nl: ongewervelden
  pl: bezkręgowce

jellyfish:
  de: Qualle
  en: jellyfish
  es: medusa
  fr: méduse
  it: medusa
  nl: kwal
  pl: meduza
  broader: invertebrate

plankton:
  de: Plankton
  en: plankton
  es: plancton
  fr: plancton
  it: plancton
  nl: plankton
  pl: plankton
  see: phytoplankton

phytoplankton:
  de: Phytoplankton
  en: phytoplankton
  es: fitoplancton
  fr: phytoplancton
  it: fitoplancton
  nl: fytoplankton
  pl: fitoplankton
  see: plankton
  broader: plankton

coral:
  de: Koralle
  en: coral
  es: corales
  fr: corail, coraux
  it: corallo
  nl: koraal
  pl: koralowiec
  see: coral reef
  broader: invertebrate

coral reef:
  de: Korallenriff
  en: coral reef
  es: arrecife de coral
  fr: récif corallien
  it: barriera corallina
  nl: koraalrif
  pl: rafa koralowa
  see: coral, reef
  broader: reef

shark:
  de: Haifisch
  en: shark
  es: tiburón
  fr: requin
  it: squalo
  nl: haai
  pl: rekin
  broader: fish

wildlife crossing:
  de: Grünbrücke, Wildbrücke
  en: wildlife crossing, ecoduct
  es: paso de fauna, ecoducto
  fr: passage à faune, écopont
  it: ecodotto
  nl: ecoduct, faunapassage
  pl: przejście dla zwierząt

cypress:
  de: Zypresse
  en: cypress
  es: ciprés
  fr: cyprès
  it: cipresso
  nl: cipres
  pl: cyprys
  broader: tree

juniper:
  de: Wacholder
  en: juniper
  es: enebro
  fr: genévrier
  it: ginepro
  nl: jeneverbes
  pl: jałowiec
  broader: conifer

yew:
  de: Eibe
  en: yew
  es: tejo común
  fr: if commun
  it: Taxus baccata
  nl: taxus
  pl: cis pospolity
  broader: tree

hornbeam:
  de: Hainbuche
  en: hornbeam
  es: carpe europeo
  fr: charme commun
  it: carpino
  nl: haagbeuk
  pl: grab pospolity
  broader: tree

holm oak:
  de: Steineiche
  en: holm oak
  es: encina
  fr: chêne vert
  it: leccio, lecceta
  nl: steeneik
  pl: dąb ostrolistny
  broader: oak

horse chestnut:
  de: Rosskastanie
  en: horse chestnut
  es: castaño de Indias
  fr: marronnier
  it: ippocastano
  nl: paardenkastanje
  pl: kasztanowiec
  broader: tree

black locust:
  de: Robinie
  en: black locust, robinia
  es: falsa acacia
  fr: robinier
  it: robinia
  nl: robinia
  pl: robinia
  broader: tree

Douglas fir:
  de: Douglasie
  en: Douglas fir
  es: abeto de Douglas
  fr: sapin de Douglas
  it: douglasia
  nl: douglasspar
  pl: daglezja
  broader: tree

ivy:
  de: Efeu
  en: ivy
  es: hiedra
  fr: lierre
  it: edera
  nl: klimop
  pl: bluszcz
  broader: plant

mistletoe:
  de: Mistel
  en: mistletoe
  es: muérdago
  fr: gui blanc
  it: vischio
  nl: maretak
  pl: jemioła
  broader: plant

bamboo:
  de: Bambus
  en: bamboo
  es: bambú
  fr: bambou
  it: bambù
  nl: bamboe
  pl: bambus
  broader: plant

aquatic plant:
  de: Wasserpflanze, Makrophyten
  en: aquatic plant, macrophyte
  es: planta acuática, macrófitos
  fr: plante aquatique, macrophytes
  it: piante acquatiche, macrofite
  nl: waterplant
  pl: rośliny wodne, makrofity
  broader: plant

wildflower:
  de: Wildblume
  en: wildflower
  es: flores silvestres
  fr: fleurs sauvages
  it: fiori selvatici
  nl: wilde bloemen
  pl: dzikie kwiaty
  see: wildflower meadow
  broader: flowers

wildflower meadow:
  de: Blühwiese, Blumenwiese
  en: wildflower meadow
  es: pradera florida
  fr: prairie fleurie
  it: prati fioriti
  nl: bloemenweide, bloemrijk grasland
  pl: łąka kwietna
  see: wildflower
  broader: grassland

tree stump:
  de: Baumstumpf
  en: tree stump
  es: tocón
  fr: souche d'arbre
  it: ceppaia
  nl: boomstronk
  pl: pniak

tree pit:
  de: Baumscheibe
  en: tree pit
  es: alcorque
  fr: pied d'arbre
  it: aiuola d'albero
  nl: boomspiegel
  pl: misa drzewa
  see: street tree, green adoption

fallen leaves:
  de: Herbstlaub
  en: fallen leaves, leaf litter
  es: hojarasca
  fr: feuilles mortes
  it: foglie secche
  nl: bladafval
  pl: opadłe liście
  see: leaf collection

leaf collection:
  de: Laubsammlung, Laubkorb, Laubkörbe
  en: leaf collection
  es: recogida de hojas
  fr: ramassage des feuilles
  it: raccolta foglie
  nl: bladkorf
  pl: zbiórka liści
  see: fallen leaves
  broader: waste collection

rose garden:
  de: Rosengarten
  en: rose garden
  es: rosaleda
  fr: roseraie
  it: roseto
  nl: rozentuin
  pl: ogród różany
  broader: garden

marten:
  de: Marder
  en: marten
  es: ?marta
  fr: martre
  it: martora
  nl: marter
  pl: kuna
  see: stone marten
  see pl: kuna leśna
  broader: mammal

stone marten:
  de: Steinmarder
  en: stone marten
  es: garduña
  fr: fouine
  it: faina
  nl: steenmarter
  pl: kuna domowa
  see: marten
  broader: marten

mink:
  de: Nerz
  en: mink
  es: visón
  fr: vison
  it: visone
  nl: nerts
  pl: norka amerykańska
  broader: mammal

muskrat:
  de: Bisamratte
  en: muskrat
  es: rata almizclera
  fr: rat musqué
  it: topo muschiato
  nl: muskusrat
  pl: piżmak
  broader: rodent

marmot:
  de: Murmeltier
  en: marmot
  es: marmota
  fr: marmotte
  it: marmotta
  nl: marmot
  pl: świstak
  broader: rodent

dormouse:
  de: Bilch
  en: dormouse
  es: lirón
  fr: loir
  it: ghiro
  nl: slaapmuis
  pl: popielica
  see: hazel dormouse
  see de: Siebenschläfer
  broader: rodent

hazel dormouse:
  de: Haselmaus
  en: hazel dormouse
  es: muscardino
  fr: muscardin
  it: moscardino
  nl: hazelmuis
  pl: orzesznica
  see: dormouse
  broader: dormouse

Alpine ibex:
  de: Alpensteinbock
  en: Alpine ibex
  es: íbice
  fr: bouquetin
  it: stambecco
  nl: alpensteenbok
  pl: koziorożec alpejski
  see es: cabra montés
  broader: wildlife

fallow deer:
  de: Damhirsch, Damwild
  en: fallow deer
  es: gamo común
  fr: daim
  it: daino
  nl: damhert
  pl: daniel zwyczajny
  broader: deer

jackal:
  de: Goldschakal
  en: jackal
  es: chacal
  fr: chacal
  it: sciacallo
  nl: jakhals
  pl: szakal
  broader: mammal

porpoise:
  da: marsvin
  de: Schweinswal
  en: porpoise
  es: marsopa
  fr: marsouin
  it: focena
  nl: bruinvis
  pl: morświn
  sv: tumlare
  see: marine mammals, dolphin, whale, pinniped
  broader: marine mammals

falcon:
  de: Falke
  en: falcon
  es: halcón
  fr: faucon
  it: falco
  nl: valk
  pl: sokół
  see: peregrine falcon, kestrel
  broader: bird of prey

peregrine falcon:
  de: Wanderfalke
  en: peregrine falcon
  es: halcón peregrino
  fr: faucon pèlerin
  it: falco pellegrino
  nl: slechtvalk
  pl: sokół wędrowny
  see: falcon
  broader: falcon

kestrel:
  de: Turmfalke
  en: kestrel
  es: cernícalo
  fr: faucon crécerelle
  it: gheppio
  nl: torenvalk
  pl: pustułka
  see: falcon
  broader: falcon

red kite:
  de: Rotmilan
  en: red kite
  es: milano real
  fr: milan royal
  it: nibbio
  nl: rode wouw
  pl: kania ruda
  broader: bird of prey

pheasant:
  de: Fasan
  en: pheasant
  es: faisán
  fr: faisan de Colchide
  it: fagiano
  nl: fazant
  pl: bażant
  broader: birds

partridge:
  de: Rebhuhn
  en: partridge
  es: perdiz
  fr: perdrix
  it: pernice
  nl: patrijs
  pl: kuropatwa
  broader: birds

capercaillie:
  de: Auerhuhn
  en: capercaillie
  es: urogallo
  fr: grand tétras
  it: gallo cedrone
  nl: auerhoen
  pl: głuszec
  broader: birds

lapwing:
  de: Kiebitz
  en: lapwing
  es: avefría
  fr: vanneau
  it: pavoncella
  nl: kievit
  pl: czajka
  broader: birds

skylark:
  de: Feldlerche
  en: skylark
  es: alondra
  fr: alouette
  it: allodola
  nl: veldleeuwerik
  pl: skowronek
  broader: birds

kingfisher:
  de: Eisvogel
  en: kingfisher
  es: martín pescador
  fr: martin-pêcheur
  it: martin pescatore
  nl: ijsvogel
  pl: zimorodek
  broader: birds

barn swallow:
  de: Schwalbe, Rauchschwalbe
  en: barn swallow
  es: golondrina
  fr: hirondelle
  it: rondine
  nl: zwaluw
  pl: jaskółka
  broader: birds

parakeet:
  de: Sittich
  en: parakeet
  es: cotorra
  fr: perruche
  it: parrocchetto
  nl: parkiet
  pl: aleksandretta
  see: parrot
  broader: parrot
  see de: Halsbandsittich

parrot:
  de: Papagei
  en: parrot
  es: loro
  fr: perroquet
  it: pappagallo
  nl: papegaai
  pl: papuga
  see: parakeet
  broader: birds

flamingo:
  de: Flamingo
  en: flamingo
  es: flamenco rosado
  fr: flamant rose
  it: fenicottero
  nl: flamingo
  pl: flaming
  broader: birds

bird ringing:
  de: Vogelberingung
  en: bird ringing
  es: anillamiento
  fr: baguage
  it: inanellamento
  nl: vogelringen
  pl: obrączkowanie ptaków
  broader: ornithology

salamander:
  de: Salamander
  en: salamander
  es: salamandra
  fr: salamandre
  it: salamandra
  nl: salamander
  pl: salamandra
  see: fire salamander, amphibians
  broader: amphibians

fire salamander:
  de: Feuersalamander
  en: fire salamander
  es: salamandra común
  fr: salamandre tachetée
  it: salamandra pezzata
  nl: vuursalamander
  pl: salamandra plamista
  see: salamander
  broader: salamander

bedbug:
  bg: дървеници
  cs: štěnice
  da: væggelus
  de: Bettwanze, Bettwanzen
  en: bedbug, bed bugs
  es: chinche, chinches
  et: lutikad
  fi: lutikat
  fr: punaise de lit, punaises de lit
  hr: stjenice
  it: cimice dei letti, cimici dei letti
  lt: blakės
  lv: blaktis
  nl: bedwants
  pl: pluskwa, pluskwy
  pt: percevejos
  ro: ploșnițe
  sk: ploštice
  sl: stenice
  sv: vägglöss
  see: pest control, rodent control, cockroach, rat, vermin, mice
  broader: vermin

aphid:
  de: Blattlaus, Blattläuse
  en: aphid
  es: pulgón
  fr: puceron
  it: afide
  nl: bladluis
  pl: mszyca
  broader: plant pests

poaching:
  de: Wilderei
  en: poaching
  es: caza furtiva
  fr: braconnage
  it: bracconaggio
  nl: stroperij
  pl: kłusownictwo
  broader: environmental crime
