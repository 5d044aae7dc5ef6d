# Crops, farm work, fishing and food: narrow subjects of open data portals. See ../../compile.c.

buckwheat:
  de: Buchweizen
  en: buckwheat
  es: trigo sarraceno
  fr: sarrasin
  it: grano saraceno
  nl: boekweit
  pl: gryka
  broader: cereals

sorghum:
  de: Sorghum
  en: sorghum
  es: sorgo
  fr: sorgho
  it: sorgo da granella
  nl: sorghum
  pl: sorgo
  broader: cereals

alfalfa:
  de: Saat-Luzerne, Alfalfa
  en: alfalfa
  es: alfalfa
  fr: luzerne
  it: erba medica
  nl: luzerne
  pl: lucerna
  broader: legumes

clover:
  de: Klee
  en: clover
  es: trébol
  fr: trèfle
  it: trifoglio
  nl: klaver
  pl: koniczyna
  broader: legumes

hay:
  bg: сено
  cs: seno
  de: Heu
  el: σανός
  en: hay
  es: heno
  et: hein
  fr: foin
  ga: féar tirim
  hr: sijeno
  it: fieno
  lt: šienas
  lv: siens
  nl: hooi
  pl: siano
  pt: feno
  ro: ?fân
  sk: seno
  sl: seno
  see: animal feed, pasture, silage, pet food, meadow, grassland, grazing
  see de: Heuernte
  broader: animal feed

fallow land:
  de: Brachland, Ackerbrache
  en: fallow land, fallow
  es: barbecho
  fr: jachère
  it: maggese
  nl: braakland
  pl: ugór, ugory
  broader: agricultural land

crop rotation:
  cs: osevní postup
  de: Fruchtfolge
  en: crop rotation
  es: rotación de cultivos
  fr: rotation des cultures, assolement
  it: rotazione colturale, rotazione delle colture
  nl: vruchtwisseling
  pl: płodozmian
  ro: rotația culturilor
  see: crop, sowing

cover crop:
  de: Zwischenfrucht
  en: cover crop, catch crop
  es: cultivo de cobertura
  fr: culture intermédiaire
  it: coltura di copertura
  nl: groenbemester, vanggewas
  pl: międzyplon, poplon
  broader: crop

tillage:
  de: Bodenbearbeitung
  en: tillage
  es: laboreo
  fr: travail du sol
  it: lavorazione del terreno
  nl: grondbewerking
  pl: uprawa roli
  see: ploughing

ploughing:
  de: Pflügen
  en: ploughing
  es: arado
  fr: labour
  it: aratura
  nl: ploegen
  pl: orka
  see: tillage
  broader: tillage

flower strip:
  de: Blühstreifen, Blühfläche
  en: flower strip
  es: banda floral
  fr: bande fleurie
  it: fascia fiorita
  nl: bloemenrand
  pl: pas kwietny

buffer strip:
  de: Gewässerrandstreifen
  en: buffer strip
  es: franja de protección
  fr: bande tampon, bande enherbée
  it: fascia tampone
  nl: bufferstrook
  pl: pas buforowy

less-favoured area:
  de: benachteiligtes Gebiet
  en: less-favoured area
  es: zona desfavorecida
  fr: zone agricole défavorisée
  it: zona svantaggiata
  nl: benadeeld gebied
  pl: obszary ONW

drove road:
  de: Triftweg
  en: drove road
  es: vías pecuarias, vía pecuaria
  fr: draille
  it: tratturo
  nl: veedrift
  pl: droga przepędu bydła
  see: transhumance, footpath

transhumance:
  de: Wanderschäferei
  en: transhumance
  es: trashumancia
  fr: transhumance
  it: transumanza
  nl: transhumance
  pl: redyk
  see: drove road

alpine pasture:
  de: Almweide, Almwirtschaft
  en: alpine pasture
  es: pasto de montaña
  fr: alpage
  it: alpeggio, malga
  nl: alpenweide
  pl: pastwisko górskie
  see: pasture
  broader: pasture

shepherd:
  de: Schäferei
  en: shepherd
  es: pastor de ovejas
  fr: berger de moutons
  hr: ovčar
  it: pecoraio
  nl: schaapherder
  pl: pasterz

hatchery:
  de: Brüterei
  en: hatchery
  es: sala de incubación
  fr: couvoir, écloserie
  it: incubatoio
  nl: broederij
  pl: wylęgarnia

fur farm:
  de: Pelztierfarm
  en: fur farm
  es: granja peletera
  fr: élevage de fourrure
  it: animali da pelliccia
  nl: pelsdierhouderij
  pl: zwierzęta futerkowe
  broader: farm

cod:
  da: torsk
  de: Kabeljau, Dorsch
  en: cod
  es: bacalao
  fr: cabillaud, morue
  it: merluzzo
  nl: kabeljauw
  pl: dorsz
  pt: bacalhau
  sv: torsk
  see: fish, seafood, carp, salmon, shellfish, herring, shrimp, fish stock
  broader: fish

herring:
  da: sild
  de: Hering
  en: herring
  es: arenque
  et: räim
  fi: silakka
  fr: hareng
  it: aringa
  nl: haring
  pl: śledź atlantycki, śledź
  sv: sill
  see: fish, seafood, carp, salmon, shellfish, shrimp, cod, fish stock
  broader: fish

mackerel:
  de: Makrele
  en: mackerel
  es: verdel
  fr: maquereau
  it: sgombro
  nl: makreel
  pl: makrela
  broader: fish

sardine:
  de: Sardine
  en: sardine
  es: sardina
  fr: sardine
  hr: srdela
  it: sardina
  nl: sardine
  pl: sardynka
  pt: sardinha
  see: fish
  broader: fish

anchovy:
  de: Sardelle
  en: anchovy
  es: boquerón
  fr: anchois
  it: acciuga, acciughe
  nl: ansjovis
  pl: sardela
  broader: fish

hake:
  de: Seehecht
  en: hake
  es: merluza
  fr: merlu
  it: nasello
  nl: Europese heek
  pl: morszczuk
  see: fish
  broader: fish

trout:
  da: ørred
  de: Forelle
  en: trout
  es: trucha
  fr: truite
  it: trota
  nl: forel
  pl: pstrąg
  ro: păstrăv
  see: fish
  broader: fish

carp:
  bg: шаран
  cs: kapr
  de: Karpfen
  en: carp
  es: carpa común
  fr: carpe
  hu: ponty
  it: carpa
  nl: karper
  pl: karp
  ro: ?crap
  sk: kapor
  sl: krap
  see: fish, seafood, salmon, shellfish, herring, shrimp, cod, fish stock
  broader: fish

eel:
  de: Aal
  en: eel
  es: anguila
  fr: anguille
  it: anguilla
  nl: paling
  pl: węgorz
  broader: fish

sturgeon:
  de: Störfisch
  en: sturgeon
  es: esturión
  fr: esturgeon
  it: storione
  nl: steur
  pl: jesiotr
  broader: fish

oyster:
  de: Auster
  en: oyster
  es: ostra
  fr: huître, huîtres
  it: ostrica, ostriche
  nl: oester
  pl: ostryga
  see: aquaculture
  see fr: ostréiculture

shrimp:
  da: rejer
  de: Garnele
  en: shrimp, prawn
  es: langostino
  fr: crevette
  it: gambero
  nl: garnaal, garnalen
  pl: krewetka
  sv: räkor
  see: fish, seafood, carp, salmon, shellfish, herring, cod, fish stock

lobster:
  de: Hummer
  en: lobster
  es: bogavante
  fr: homard
  it: astice
  nl: zeekreeft
  pl: homar
  broader: crustacean
  see it: aragosta

crayfish:
  de: Flusskrebs
  en: crayfish
  es: cangrejo de río
  fr: écrevisse
  it: gambero di fiume
  nl: rivierkreeft
  pl: rak szlachetny
  broader: invertebrate

octopus:
  de: Oktopus
  en: octopus
  es: pulpo
  fr: poulpe
  it: polpo
  nl: octopus
  pl: ośmiornica
  broader: mollusc

squid:
  de: Tintenfisch
  en: squid
  es: calamar común, chipirón
  fr: calmar, encornet
  it: calamaro
  nl: pijlinktvis
  pl: kałamarnica
  broader: mollusc

bycatch:
  de: Beifang
  en: bycatch
  es: captura accesoria
  fr: prises accessoires
  it: catture accessorie
  nl: bijvangst
  pl: przyłów

fishing gear:
  de: Fanggerät
  en: fishing gear
  es: artes de pesca
  fr: engin de pêche
  it: attrezzi da pesca
  nl: vistuig
  pl: narzędzia połowowe
  see: trawling

fishing port:
  de: Fischereihafen
  en: fishing port
  es: puerto pesquero
  fr: port de pêche
  it: porto peschereccio
  nl: vissershaven
  pl: port rybacki
  broader: seaport

fish stocking:
  de: Fischbesatz
  en: fish stocking
  es: repoblación piscícola
  fr: empoissonnement, alevinage
  it: ripopolamento ittico
  nl: visuitzetting
  pl: zarybianie

spawning ground:
  de: Laichplatz, Laichgebiet
  en: spawning ground
  es: zona de desove, frezadero
  fr: frayère
  it: area di frega
  nl: paaiplaats
  pl: tarlisko
  broader: habitat

onion:
  bg: лук
  cs: cibule
  de: Zwiebel
  en: onion
  es: cebolla
  fr: oignon
  it: cipolla
  nl: uien
  pl: cebula
  sk: cibuľa
  sl: čebula
  see: vegetables, tomato, cucumber, carrot, lettuce
  broader: vegetables

cabbage:
  da: kål
  de: Weißkohl, Kopfkohl
  en: cabbage
  es: repollo
  fr: chou, choux
  ga: cabáiste
  it: cavolo
  nl: sluitkool, witte kool
  pl: kapusta
  see: vegetables
  broader: vegetables

cauliflower:
  de: Blumenkohl
  en: cauliflower
  es: coliflor
  fr: chou-fleur
  it: cavolfiore
  nl: bloemkool
  pl: kalafior
  broader: vegetables

broccoli:
  de: Brokkoli
  en: broccoli
  es: brócoli
  fr: brocoli
  it: broccoli
  nl: broccoli
  pl: brokuł
  broader: vegetables

cucumber:
  bg: краставици
  cs: okurky
  da: agurk
  de: Gurke, Gurken
  en: cucumber
  es: pepino
  et: kurk
  fi: kurkku
  fr: concombre
  hr: krastavci
  hu: uborka
  it: cetriolo
  lt: agurkai
  lv: gurķi
  nl: komkommer
  pl: ogórek, ogórki
  ro: castraveți
  sk: uhorky
  sl: kumare
  sv: gurka
  see: vegetables, tomato, carrot, onion, lettuce
  broader: vegetables

asparagus:
  de: Spargel
  en: asparagus
  es: espárrago
  fr: asperge
  it: asparago, asparagi
  nl: asperge
  pl: szparagi
  broader: vegetables

spinach:
  de: Spinat
  en: spinach
  es: espinaca
  fr: épinard
  it: spinaci
  nl: spinazie
  pl: szpinak
  broader: vegetables

leek:
  de: Lauch, Porree
  en: leek
  es: puerro
  fr: poireau
  it: porro
  nl: prei
  pl: por uprawny
  broader: vegetables

pumpkin:
  de: Kürbis
  en: pumpkin
  es: calabaza
  fr: citrouille, potiron
  it: zucca
  nl: pompoen
  pl: dynia
  broader: vegetables

courgette:
  de: Zucchini
  en: courgette, zucchini
  es: calabacín
  fr: courgette
  it: zucchina
  nl: courgette
  pl: cukinia
  broader: vegetables

aubergine:
  de: Aubergine
  en: aubergine, eggplant
  es: berenjena
  fr: aubergine
  it: melanzana
  nl: aubergine
  pl: bakłażan
  broader: vegetables

artichoke:
  de: Artischocke
  en: artichoke
  es: alcachofa
  fr: artichaut
  it: carciofo
  nl: artisjok
  pl: karczoch
  broader: vegetables

plum:
  bg: сливи
  cs: švestky
  de: Pflaume, Zwetschge
  en: plum
  es: ciruela
  fr: prune
  hr: šljive
  it: susina, prugna
  nl: pruim
  pl: śliwka
  sk: slivky
  sl: slive
  see: fruit, orchard, apple, pear, fruit tree, cherry
  broader: fruit

apricot:
  de: Aprikose, Marille
  en: apricot
  es: albaricoque
  fr: abricot
  it: albicocca
  nl: abrikoos
  pl: morela
  broader: fruit

melon:
  de: Melone
  en: melon
  es: melón
  fr: melon
  it: melone
  nl: meloen
  pl: melon
  broader: fruit

watermelon:
  de: Wassermelone
  en: watermelon
  es: sandía
  fr: pastèque
  it: anguria, cocomero
  nl: watermeloen
  pl: arbuz
  broader: fruit

banana:
  de: Banane
  en: banana
  es: banana
  fr: banane
  it: banana
  nl: banaan, bananen
  pl: banan
  broader: fruit

avocado:
  de: Avocado
  en: avocado
  es: aguacate
  fr: avocatier
  it: avocado
  nl: avocado
  pl: awokado
  broader: fruit

currants:
  de: Johannisbeere
  en: currants
  es: grosella
  fr: groseille
  it: ribes
  nl: aalbes
  pl: porzeczka
  broader: berries

cocoa:
  de: Kakao
  en: cocoa
  es: cacao
  fr: cacao
  it: cacao
  nl: cacao
  pl: kakao

pasta:
  de: Nudeln, Teigwaren
  en: pasta
  es: pastas alimenticias
  fr: pâtes alimentaires
  it: pasta alimentare
  nl: deegwaren
  pl: makaron
  broader: food

ice cream:
  bg: сладолед
  cs: zmrzlina
  de: Speiseeis, ?Eis
  el: παγωτό
  en: ice cream
  es: helado
  et: jäätis
  fi: jäätelö
  fr: crème glacée
  ga: uachtar reoite
  hr: sladoled
  hu: fagylalt, fagylaltok
  it: gelato
  lv: saldējums
  mt: ġelat
  nl: roomijs, ?ijs
  pl: ?lody
  sk: zmrzlina
  sl: sladoled
  sv: glass
  see: ice cream parlour, sweets, chocolate, biscuit, pastry shop, cake
  broader: sweets

ice cream parlour:
  de: Eisdiele
  en: ice cream parlour
  es: heladería
  fr: glacier artisanal
  it: gelateria
  nl: ijssalon
  pl: lodziarnia
  see: ice cream

marmalade:
  de: Marmelade, Konfitüre
  en: marmalade, fruit jam
  es: mermelada
  fr: confiture
  it: marmellata, confettura
  nl: confituur
  pl: dżem, konfitura
  broader: food

vinegar:
  de: Essig
  en: vinegar
  es: vinagre
  fr: vinaigre
  it: aceto
  nl: azijn
  pl: ocet

cider:
  de: Apfelwein
  en: cider
  es: sidra
  fr: cidre
  it: sidro
  nl: cider
  pl: cydr
  broader: beverages

distillery:
  de: Brennerei
  en: distillery
  es: destilería
  fr: distillerie
  it: distilleria
  nl: distilleerderij
  pl: gorzelnia, destylarnia

frozen food:
  de: Tiefkühlkost
  en: frozen food
  es: alimentos congelados
  fr: surgelés
  it: surgelati
  nl: diepvriesproducten
  pl: mrożonki
  broader: food

fast food:
  de: Schnellrestaurant
  en: fast food
  es: comida rápida
  fr: restauration rapide
  it: fast food
  nl: fastfood
  pl: fast food
  see: snack bar
  broader: restaurant

food truck:
  de: Imbisswagen, Foodtruck
  en: food truck
  es: gastroneta
  fr: camion-restaurant
  it: food truck
  nl: foodtruck
  pl: food truck

durum wheat:
  de: Hartweizen
  en: durum wheat
  es: trigo duro
  fr: blé dur
  it: grano duro, frumento duro
  nl: durumtarwe
  pl: pszenica twarda
  broader: cereals

triticale:
  de: Triticale
  en: triticale
  es: triticale
  fr: triticale
  it: triticale
  nl: triticale
  pl: pszenżyto
  see: cereals
  broader: cereals

spelt:
  de: Dinkel
  en: spelt
  es: espelta
  fr: épeautre
  it: farro
  nl: speltgraan
  pl: orkisz
  broader: cereals

lupin:
  de: Lupine
  en: lupin
  es: altramuz
  fr: lupin
  it: lupino
  nl: lupine
  pl: łubin
  broader: legumes

saffron:
  de: Safran
  en: saffron
  es: azafrán
  fr: safran
  it: zafferano
  nl: saffraan
  pl: szafran
  see: spices, herbs
  broader: spices

sugar cane:
  de: Zuckerrohr
  en: sugar cane
  es: caña de azúcar
  fr: canne à sucre
  it: canna da zucchero
  nl: suikerriet
  pl: trzcina cukrowa
  pt: cana-de-açúcar
  see: sugar
  broader: crop

common land:
  de: Allmende
  en: common land
  es: monte comunal
  fr: biens communaux
  it: usi civici
  nl: gemene gronden
  pl: wspólnota gruntowa

young farmer:
  de: Junglandwirt
  en: young farmer
  es: joven agricultor
  fr: jeune agriculteur
  it: giovane agricoltore
  nl: jonge landbouwer
  pl: młody rolnik
  broader: farmer

plaice:
  de: Goldbutt
  en: plaice
  es: solla
  fr: plie commune
  it: platessa
  nl: pladijs
  pl: gładzica
  broader: fish

sprat:
  de: Sprotte
  en: sprat
  es: espadín
  fr: sprat
  it: spratto
  nl: sprot
  pl: szprot
  broader: fish

sea bass:
  de: Wolfsbarsch
  en: sea bass
  es: lubina
  fr: bar européen
  it: spigola, branzino
  nl: zeebaars
  pl: labraks
  broader: fish

swordfish:
  de: Schwertfisch
  en: swordfish
  es: pez espada
  fr: espadon
  it: pesce spada
  mt: pixxispad
  nl: zwaardvis
  pl: miecznik
  broader: fish

pike:
  de: Hecht
  en: pike
  es: lucio europeo
  fi: hauki
  fr: brochet
  it: luccio
  nl: snoek
  pl: szczupak
  broader: fish

clam:
  de: Venusmuschel
  en: clam
  es: almeja
  fr: palourde
  it: vongola
  nl: venusschelp
  pl: małże jadalne
  broader: mollusc

scallop:
  de: Jakobsmuschel
  en: scallop
  es: vieira
  fr: coquille Saint-Jacques
  it: capasanta
  nl: sint-jakobsschelp
  pl: przegrzebek
  broader: mollusc

overfishing:
  de: Überfischung
  en: overfishing
  es: sobrepesca
  fr: surpêche
  it: sovrapesca
  nl: overbevissing
  pl: przełowienie

grapefruit:
  bg: грейпфрут
  cs: grapefruit
  da: grapefrugt
  de: Grapefruit, Pampelmuse
  el: γκρέιπφρουτ
  en: grapefruit
  es: pomelo
  fi: greippi
  fr: pamplemousse
  hr: grejp, grejpfrut
  hu: grépfrút
  it: pompelmo
  lt: greipfrutai
  nl: grapefruit, pompelmoes
  pl: grejpfrut
  pt: toranja
  sl: grenivka
  sv: grapefrukt
  see: citrus fruit
  broader: citrus fruit

sunflower oil:
  bg: слънчогледово олио
  cs: slunečnicový olej
  da: solsikkeolie
  de: Sonnenblumenöl
  el: ηλιέλαιο
  en: sunflower oil
  es: aceite de girasol
  fi: auringonkukkaöljy
  fr: huile de tournesol
  hr: suncokretovo ulje
  hu: napraforgó olaj
  it: olio di girasole
  nl: zonnebloemolie
  pl: olej słonecznikowy
  pt: óleo de girassol
  sk: slnečnicový olej
  sl: sončnično olje
  see: edible oil
  broader: edible oil

sugar factory:
  cs: cukrovar
  de: Zuckerfabrik
  en: sugar factory
  es: azucarera
  fr: sucrerie
  it: zuccherificio
  nl: suikerfabriek
  pl: cukrownia
  sk: cukrovar
  see: sugar

craft beer:
  de: Craft-Bier
  en: craft beer
  es: cerveza artesanal
  fr: bière artisanale
  hr: craft pivo
  it: birra artigianale
  nl: ambachtelijk bier
  pl: piwo rzemieślnicze
  ro: bere artizanală
  see: beer
  broader: beer

drip irrigation:
  bg: капково напояване
  de: Tröpfchenbewässerung
  en: drip irrigation
  es: riego por goteo
  fr: goutte-à-goutte
  it: irrigazione a goccia
  nl: druppelirrigatie
  pl: nawadnianie kropelkowe
  pt: rega gota-a-gota
  see: irrigation
  broader: irrigation

Xylella:
  de: Xylella
  en: Xylella
  es: Xylella
  fr: Xylella
  it: Xylella
  nl: Xylella
  pl: Xylella
  pt: xylella
  see: plant disease
  broader: plant disease

land degradation:
  de: Bodendegradation
  en: land degradation, soil degradation
  es: degradación del suelo
  fr: dégradation des sols
  it: degrado del suolo
  nl: bodemdegradatie
  pl: degradacja gleby
  pt: degradação do solo
  see: soil erosion

shellfish farming:
  de: Muschelzucht
  en: shellfish farming
  es: cultivo de moluscos
  fr: conchyliculture
  it: molluschicoltura
  nl: schelpdierkweek
  pl: hodowla małży
  see: aquaculture
  broader: aquaculture

field trial:
  de: Feldversuche
  en: field trials
  es: ensayos de campo
  et: põldkatsed
  fr: essais au champ
  it: prove in campo
  nl: veldproeven
  pl: doświadczenia polowe
  sv: fältförsök
  see: agricultural research
  broader: agricultural research

community-supported agriculture:
  de: Solidarische Landwirtschaft, SoLaWi
  en: community-supported agriculture
  es: agricultura sostenida por la comunidad
  fr: AMAP
  it: agricoltura sostenuta dalla comunità
  nl: gemeenschapslandbouw
  pl: rolnictwo wspierane przez społeczność
  see: short supply chain, farm shop
  broader: short supply chain

wheat price:
  bg: цена на пшеницата
  cs: cena pšenice
  de: Weizenpreis
  en: wheat price
  es: precio del trigo
  fr: prix du blé
  hr: cijena pšenice
  it: prezzo del grano
  nl: tarweprijs
  pl: cena pszenicy
  pt: preço do trigo
  ro: preț grâu
  sk: cena pšenice
  sl: cena pšenice
  see: grain prices, agricultural prices
  broader: grain prices

dog food:
  da: hundefoder
  de: Hundefutter
  en: dog food
  es: comida para perros
  fi: koiranruoka
  fr: nourriture pour chiens
  hu: kutyatáp
  it: cibo per cani
  nl: hondenvoer
  pl: karma dla psów
  sv: hundmat
  see: pet food, animal feed
  broader: pet food

cat food:
  da: kattemad
  de: Katzenfutter
  en: cat food
  es: comida para gatos
  fi: kissanruoka
  fr: nourriture pour chats
  hu: macskaeledel
  it: cibo per gatti
  nl: kattenvoer
  pl: karma dla kotów
  sv: kattmat
  see: pet food, animal feed
  broader: pet food

cowshed:
  bg: краварник
  cs: kravín
  de: Kuhstall
  en: cowshed, cattle shed
  es: vaqueriza
  fr: étable à vaches
  it: stalla per bovini
  nl: koeienstal
  pl: obora dla krów
  see: animal shed, farm building
  broader: animal shed
