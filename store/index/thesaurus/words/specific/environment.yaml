# Waste, noise, water and nature: narrow subjects of open data portals. See ../../compile.c.

noise map:
  bg: шумова карта
  cs: hluková mapa
  da: støjkort
  de: Lärmkarte, Lärmkartierung
  el: χάρτης θορύβου
  en: noise map
  es: mapa de ruido, mapa acústico
  et: mürakaart, mürakaardi
  fi: melukartta
  fr: carte de bruit
  ga: léarscáil torainn
  hr: karta buke
  hu: zajtérkép
  it: mappatura acustica, mappa del rumore, mappa acustica
  lt: triukšmo žemėlapis
  lv: trokšņa karte
  mt: mappa tal-istorbju
  nl: geluidskaart, geluidsbelastingskaart, geluidkaart, geluidscontouren, geluidcontouren
  pl: mapa hałasu, mapa akustyczna
  pt: mapa de ruído
  ro: hartă de zgomot
  sk: hluková mapa
  sl: karta hrupa
  sv: bullerkarta
  see: noise, noise exposure, road noise, noise measurement, noise complaint, disturbance of the peace, quiet area
  broader: thematic map
  see nl: Lden

heat map:
  de: Hitzekarte
  en: heat stress map
  es: mapa de calor
  fr: carte de chaleur
  it: mappa del calore
  nl: hittekaart
  pl: mapa ciepła
  see: urban heat island, heat stress, thermography
  broader: thematic map

sewage treatment plant:
  bg: пречиствателна станция
  cs: čistírna odpadních vod, ČOV, čistička, čistírna
  da: rensningsanlæg, renseanlæg
  de: Kläranlage, Klärwerk
  el: ΕΕΛ
  en: sewage treatment plant, wastewater treatment plant, sewage works
  es: depuradora, EDAR
  et: reoveepuhasti
  fi: jätevedenpuhdistamo
  fr: station d'épuration
  hr: pročistač otpadnih voda, pročišćivač
  hu: szennyvíztisztító, szennyvíztisztító telep
  it: depuratore, impianto di depurazione
  lt: nuotekų valykla, valymo įrenginiai
  lv: attīrīšanas iekārtas
  nl: rwzi, waterzuiveringsinstallatie, rioolwaterzuivering, zuiveringsinstallatie
  pl: oczyszczalnia, oczyszczalnia ścieków
  pt: ETAR, estação de tratamento
  ro: stație de epurare
  sk: čistiareň odpadových vôd, ČOV, čistička, čistiareň
  sl: čistilna naprava
  sv: avloppsreningsverk, reningsverk
  see: wastewater, septic tank, wastewater treatment
  broader: wastewater treatment

ditch:
  de: Graben, Gräben, Wassergraben
  en: ditch
  es: cuneta, acequia
  et: kraav
  fr: fossé
  it: fosso, canale di scolo
  nl: sloot, sloten
  pl: rów melioracyjny
  see: river, culvert, land drainage
  see nl: gracht

composting:
  bg: компостиране
  cs: kompostování
  de: Kompostierung, kompostieren
  el: κομποστοποίηση
  en: composting
  es: compostaje
  et: kompostimine
  fi: kompostoida
  fr: compostage
  hr: kompostiranje
  hu: komposztálás, komposztálni
  it: compostaggio
  lt: kompostavimas
  lv: kompostēšana
  nl: composteren
  pl: kompostowanie
  pt: compostagem
  sk: kompostovanie
  sl: kompostiranje
  sv: kompostera
  see: biowaste, compost bin, compost, garden waste
  see nl: wormenhotel
  broader: recycling

compost:
  bg: компост
  cs: kompost
  da: kompost
  de: Kompost
  el: κομπόστ
  en: compost
  es: compost
  et: kompost
  fi: komposti
  fr: compost
  ga: múirín
  hr: kompost
  hu: komposzt
  it: compost
  lt: kompostas
  lv: komposts
  mt: kompost
  nl: compost
  pl: kompost
  pt: ?composto
  ro: compost
  sk: kompost
  sl: kompost
  sv: kompost
  see: composting, biowaste, compost bin, garden waste

compost bin:
  bg: компостер
  cs: kompostér
  de: Komposter
  en: compost bin
  es: compostador, compostera
  et: kompostikast
  fi: kompostori
  fr: composteur
  hr: komposter
  hu: komposztáló
  it: compostiere, compostiera
  lt: kompostinė
  nl: compostvat
  pl: kompostownik
  pt: compostor
  ro: compostor
  sk: kompostér
  sl: kompostnik
  see: composting, biowaste, compost, garden waste

community garden:
  cs: komunitní zahrada
  de: Gemeinschaftsgarten, Gemeinschaftsgärten
  en: community garden
  es: huerto comunitario
  et: kogukonnaaed
  fr: jardin partagé
  hu: közösségi kert
  it: orti condivisi
  lt: bendruomenės daržas
  lv: kopienas dārzs
  mt: ġnien komunitarju
  nl: samentuin, buurttuin, buurtmoestuin
  pl: ogród społeczny
  pt: horta comunitária
  ro: grădină comunitară
  sk: komunitná záhrada
  sl: skupnostni vrt
  see: allotment, garden, botanical garden, gardener
  broader: garden

soil sealing:
  de: Bodenversiegelung, Versiegelung
  en: soil sealing, imperviousness
  es: sellado del suelo
  fr: imperméabilisation des sols, imperméabilisation
  it: impermeabilizzazione del suolo
  nl: verharding
  pl: uszczelnienie gleby
  pt: impermeabilização do solo
  see: land use, land take, land cover, CORINE, depaving

land take:
  bg: усвояване на земя
  cs: zábor půdy
  da: arealinddragelse
  de: Flächenverbrauch, Flächenfraß
  el: δέσμευση γης
  en: land take
  es: ocupación de suelo natural, consumo de suelo
  et: maahõive
  fr: artificialisation des sols, artificialisation
  ga: glacadh talún
  hr: prenamjena zemljišta
  hu: területfoglalás
  it: consumo di suolo, consumo del suolo
  lt: žemės užėmimas
  lv: zemes aizņemšana
  mt: teħid tal-art
  nl: ruimtebeslag
  pl: zajmowanie gruntów
  pt: artificialização do solo
  ro: ocuparea terenurilor
  sk: záber pôdy
  sl: pozidava zemljišč
  sv: markexploatering
  see: soil sealing, land cover, urban sprawl
  broader: land use
  see pl: betonoza

hail:
  bg: градушка
  cs: krupobití, kroupy
  da: hagl
  de: Hagel
  el: χαλάζι
  en: hail
  es: granizo, pedrisco, granizada
  et: rahe
  fi: raekuuro
  fr: grêle
  ga: clocha sneachta
  hr: tuča
  hu: jégeső
  it: grandine, grandinata
  lt: kruša
  lv: krusa
  nl: hagel
  pl: gradobicie, ?grad
  pt: granizo
  ro: grindină
  sk: krupobitie, krúpy
  sl: toča
  sv: hagel
  see: storm, hurricane, thunderstorm, lightning strike, tornado
  broader: precipitation

honey plant:
  de: Bienenweide, Trachtpflanzen
  en: honey plants, bee forage
  es: plantas melíferas, flora apícola, flores para abejas
  fr: plantes mellifères
  it: piante mellifere, piante nettarifere, aree nettarifere
  nl: drachtplanten, bijenplanten
  pl: rośliny miododajne, pożytki pszczele
  see: beekeeping

wind turbine:
  bg: вятърна турбина, ветрогенератор
  cs: větrná elektrárna, větrných elektráren, větrná turbína
  da: vindmølle
  de: Windrad, Windräder, Windkraftanlage, Windenergieanlage
  el: ανεμογεννήτρια, ανεμογεννήτριες
  en: wind turbine
  es: aerogenerador, molinos eólicos, turbina eólica
  et: tuulik, tuulegeneraator
  fi: tuulivoimala, tuuliturbiini
  fr: éolienne
  ga: tuirbín gaoithe, tuirbíní gaoithe
  hr: vjetroturbina
  hu: szélturbina, szélkerék, szélkerekek, szélerőmű, szélerőművek
  it: pala eolica, aerogeneratore, impianto eolico, turbine eoliche
  lt: vėjo elektrinė, vėjo jėgainė, vėjo turbina
  lv: vēja turbīna, vēja ģeneratori
  mt: turbina tar-riħ
  nl: windturbine, ?windmolen, windmolens, windturbines
  pl: turbina wiatrowa, elektrownia wiatrowa, ?wiatrak
  pt: aerogerador, torre eólica
  ro: turbină eoliană, turbine eoliene, eoliene
  sk: veterná elektráreň, veterná turbína
  sl: vetrna elektrarna, vetrnica, vetrna turbina
  sv: vindkraftverk, vindsnurra, vindturbin
  see: wind power, wind farm, windmill
  broader: wind power
  see es: molinos de viento

waste collection calendar:
  bg: график за извозване, график за сметоизвозване
  cs: harmonogram svozu, harmonogram svozu odpadu, svozový kalendář
  da: tømningskalender, affaldskalender, tømmekalender
  de: Abfallkalender, Abfuhrkalender, Müllkalender, Abfuhrtermine
  el: πρόγραμμα αποκομιδής
  en: waste collection calendar, collection calendar, bin day
  es: calendario de recogida
  et: prügiveo graafik
  fi: tyhjennyspäivät, jätekalenteri, tyhjennysaikataulu
  fr: calendrier de collecte, jour de collecte
  hr: raspored odvoza, raspored odvoza otpada
  hu: hulladéknaptár, szemétszállítási naptár, szemétszállítási rend
  it: calendario raccolta, calendario rifiuti, giorni di raccolta, ecocalendario
  lt: atliekų išvežimo grafikas
  lv: atkritumu izvešanas grafiks
  mt: skeda tal-iskart
  nl: afvalkalender, inzamelkalender, ophaalkalender, inzameldagen, ophaaldagen, afvalwijzer
  pl: harmonogram wywozu, harmonogram odbioru odpadów, harmonogram wywozu śmieci
  pt: calendário de recolha
  ro: program ridicare gunoi, program colectare deșeuri
  sk: harmonogram vývozu, harmonogram zberu odpadu, zberový kalendár
  sl: urnik odvoza, koledar odvoza odpadkov
  sv: sophämtningsschema, hämtschema, tömningsdagar, hämtningsdagar
  see: waste collection, waste collection zone, bulky waste, garbage truck, waste sorting
  broader: waste collection

waste collection zone:
  de: Abfuhrbezirk
  en: waste collection zone
  es: zona de recogida
  fr: secteur de collecte
  it: zona di raccolta
  nl: ophaalzone, inzamelgebied, ophaalroute, ophaalroutes
  pl: rejon odbioru odpadów
  see: waste collection calendar
  broader: waste collection

bulky waste:
  bg: едрогабаритни отпадъци
  cs: objemný odpad
  da: storskrald
  de: Sperrmüll, Sperrgut
  el: ογκώδη απορρίμματα
  en: bulky waste
  es: residuos voluminosos, recogida de enseres, tirar muebles viejos, muebles viejos
  et: suurjäätmed
  fi: suurikokoinen jäte
  fr: encombrants, objets encombrants
  hr: odvoz glomaznog otpada, glomazni otpad
  hu: lomtalanítás
  it: ingombranti, ritiro ingombranti
  lt: didelių gabaritų atliekos
  lv: lielgabarīta atkritumi
  mt: bulky refuse
  nl: grofvuil, grof afval, grof huisvuil
  pl: odpady wielkogabarytowe, gabaryty
  pt: recolha de monos, recolha de monstros, resíduos volumosos
  ro: deșeuri voluminoase
  sk: objemný odpad
  sl: kosovni odpadki
  sv: grovsopor, grovavfall
  see: waste collection, recycling centre, waste collection calendar, garbage truck
  broader: waste

waste paper:
  de: Altpapier
  en: waste paper
  es: papel y cartón
  fr: vieux papiers
  it: carta e cartone
  nl: oud papier
  pl: makulatura
  see: recycling, cardboard, paper bank
  broader: waste

clothing bank:
  de: Altkleidercontainer
  en: clothing bank
  es: contenedor de ropa
  fr: conteneur textile
  it: raccolta indumenti
  nl: textielcontainer, kledingcontainer, textielbak, textielinzameling
  pl: kontener na odzież, pojemniki na odzież, kontenery na odzież
  see: waste container, used clothing
  broader: waste container

used clothing:
  de: Altkleider
  en: used clothing
  es: ropa usada
  fr: vêtements usagés
  it: indumenti usati, abiti usati
  nl: oude kleding
  pl: odzież używana
  see: clothing bank
  broader: clothing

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
  broader: hazardous waste

dog waste:
  de: Hundekot
  en: dog waste, dog poo
  es: excrementos caninos, cacas de perro, excrementos de perro
  fr: déjections canines, crottes de chien
  it: deiezioni canine
  nl: hondenpoep
  pl: psie odchody
  pt: dejetos caninos
  see: dog, dog waste bags, dog park, dog register, dog breed

dog waste bags:
  de: Hundekotbeutel, Hundekotbeutelspender
  en: dog waste bags, poo bags, dog bag dispenser
  es: bolsas para excrementos, dispensador de bolsas caninas
  fr: sacs à déjections canines
  it: sacchetti per deiezioni
  nl: hondenpoepzakjes
  pl: woreczki na psie odchody
  see: dog waste, dog waste bin, dog toilet

aircraft noise:
  bg: авиационен шум
  cs: letecký hluk
  da: flystøj
  de: Fluglärm, Flughafenlärm
  el: θόρυβος αεροσκαφών
  en: aircraft noise, airport noise
  es: ruido de aviones, ruido aeroportuario
  et: lennumüra
  fi: lentomelu
  fr: bruit des avions
  ga: torann aerárthaí
  hr: buka zrakoplova
  hu: repülési zaj
  it: rumore aeroportuale, rumore degli aerei
  lt: orlaivių triukšmas
  lv: gaisa kuģu troksnis
  mt: storbju tal-ajruplani
  nl: vliegtuiglawaai, geluid luchthaven, luchthavengeluid
  pl: hałas lotniczy, hałas samolotów
  pt: ruído de aviões
  ro: zgomotul aeronavelor
  sk: letecký hluk
  sl: hrup letal
  sv: flygbuller
  see: noise
  broader: noise

railway noise:
  bg: железопътен шум
  cs: hluk ze železnice
  da: togstøj
  de: Bahnlärm, Schienenlärm
  el: σιδηροδρομικός θόρυβος
  en: railway noise
  es: ruido ferroviario
  et: raudteemüra
  fi: raideliikennemelu
  fr: bruit ferroviaire
  ga: torann iarnróid
  hr: buka željeznice
  hu: vasúti zaj
  it: rumore ferroviario
  lt: geležinkelių triukšmas
  lv: dzelzceļa troksnis
  mt: storbju tal-ferroviji
  nl: spoorlawaai, geluid spoor, geluidsbelastingskaart spoor, spoorweglawaai, geluid spoorverkeer
  pl: hałas kolejowy
  pt: ruído ferroviário
  ro: zgomot feroviar
  sk: hluk zo železnice
  sl: hrup železnice
  sv: tågbuller
  see: noise
  broader: noise

road noise:
  da: trafikstøj
  de: Straßenlärm, Verkehrslärm, Straßenverkehrslärm
  en: road noise, traffic noise
  es: ruido del tráfico
  fr: bruit routier
  it: rumore stradale, rumore del traffico
  nl: verkeerslawaai, geluid wegverkeer, geluidsbelastingskaart wegverkeer
  pl: hałas drogowy, hałas komunikacyjny
  sv: trafikbuller
  see: noise, noise map, noise measurement, noise complaint, disturbance of the peace
  broader: noise

noise barrier:
  de: Lärmschutzwand
  en: noise barrier
  es: pantalla acústica
  fr: mur antibruit
  it: barriere antirumore
  nl: geluidsscherm
  pl: ekran akustyczny
  see: noise
  broader: noise protection

soil map:
  bg: почвена карта
  cs: půdní mapa
  da: jordbundskort
  de: Bodenkarte
  el: εδαφολογικός χάρτης
  en: soil map
  es: mapa de suelos
  et: mullakaart, mullakaardi
  fi: maaperäkartta
  fr: carte des sols
  ga: mapa ithreach
  hr: pedološka karta
  hu: talajtérkép
  it: carta dei suoli, carta pedologica
  lt: dirvožemio žemėlapis
  lv: augsnes karte
  mt: mappa tal-ħamrija
  nl: bodemkaart
  pl: mapa glebowa, mapa gleb
  pt: carta de solos
  ro: hartă de soluri, harta solurilor
  sk: pôdna mapa
  sl: pedološka karta, talna karta
  sv: jordartskarta
  see: soil, soil type, soil science, geological map, geology, soil profile
  broader: thematic map

soil type:
  de: Bodenart, Bodentyp
  en: soil type
  es: tipo de suelo
  fr: type de sol
  it: tipo di suolo
  nl: bodemtype, bodemsoort
  pl: typ gleby, rodzaj gleby, rodzaje gleb
  see: soil map, soil, sediment

soil science:
  de: Bodenkunde
  en: soil science, pedology
  es: edafología
  fr: pédologie
  it: pedologia
  nl: bodemkunde
  pl: gleboznawstwo
  see: soil map, soil

infiltration:
  de: Versickerung
  en: infiltration
  es: infiltración
  fr: ?infiltration
  it: infiltrazione
  nl: infiltratie
  pl: infiltracja
  see: groundwater, permeability

hydrography:
  bg: речна мрежа
  de: Gewässernetz, Hydrographie
  el: υδρογραφικό δίκτυο
  en: hydrography
  es: hidrografía, red hidrográfica
  fr: hydrographie
  it: idrografia, reticolo idrografico
  nl: hydrografie
  pl: hydrografia
  see: river, lake, surface water, water body, catchment, Danube, watercourse, brook

surface water:
  de: Gewässer, Oberflächengewässer, Wasserfläche
  en: surface water
  es: aguas superficiales, masas de agua
  fr: eaux de surface
  it: acque superficiali
  nl: oppervlaktewater, wateroppervlakte
  pl: wody powierzchniowe
  see: hydrography, water, water body
  broader: water body

pond:
  cs: rybník
  de: Teich, Weiher
  en: pond
  es: estanque, charca
  et: tiik, tiigid
  fi: lampi, lammet, lammikko
  fr: étang
  ga: lochán
  hu: tavacska
  it: stagno, laghetto
  lv: dīķis
  nl: vijver, poel
  pl: ?staw, ?stawy
  pt: charca
  ro: iaz, iazuri
  sk: rybník
  sl: ribnik
  see: lake, water body
  broader: water body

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
  bg: кладенец, кладенци
  cs: studna
  de: Grundwasserbrunnen, Bohrbrunnen
  el: πηγάδι
  en: water well, ?well, wells
  es: pozo, pozos
  et: kaev
  fi: kaivo
  fr: puits
  ga: tobar, toibreacha
  hr: bunar, zdenac
  hu: fúrt kút, kút, kutak
  it: pozzi
  lt: šulinys
  lv: aka
  mt: spiera, bir, bjar
  nl: waterput
  pl: studnia, studnie, studnia głębinowa
  pt: furo de água, poço, poços
  ro: ?puț, fântână, puțuri
  sk: studňa
  sv: brunn
  see: groundwater, piezometer, groundwater level, aquifer

dyke:
  da: dige
  de: Deich
  en: dyke, levee
  es: dique
  fr: digue
  it: argine, argini
  nl: dijk
  pl: wał przeciwpowodziowy
  see: coastal erosion, flood, coastal protection, flood protection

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
  see it: consorzio di bonifica

river bank:
  de: Ufer, Uferzone
  en: river bank, riverbank
  es: ribera, orilla
  fr: berge
  it: sponde, fascia ripariale
  nl: oever, oeverzone, waterrand
  pl: brzeg rzeki
  see: river, coast
  see nl: beschoeiing

ecological status:
  de: ökologischer Zustand
  en: ecological status
  es: estado ecológico
  fr: état écologique
  it: stato ecologico
  nl: ecologische toestand
  pl: stan ekologiczny
  see: water quality, Water Framework Directive
  broader: water quality

coastal waters:
  de: Küstengewässer
  en: coastal waters
  es: aguas costeras
  fr: eaux côtières
  it: acque marino costiere, acque costiere
  nl: kustwater
  pl: wody przybrzeżne
  see: sea, coast, transitional waters
  broader: water body

transitional waters:
  de: Übergangsgewässer
  en: transitional waters
  es: aguas de transición
  fr: eaux de transition
  it: acque di transizione
  nl: overgangswater
  pl: wody przejściowe
  see: coastal waters
  broader: water body

bathymetry:
  bg: батиметрия
  cs: batymetrie, hloubka moře
  da: dybdekort, havdybde
  de: Bathymetrie, Wassertiefe, Meerestiefe
  el: βαθυμετρία
  en: bathymetry, sea depth
  es: batimetría, profundidad del mar
  et: batümeetria, mere sügavus
  fi: syvyystiedot, batymetria
  fr: bathymétrie, profondeur de la mer
  ga: batamáadracht
  hr: batimetrija
  hu: batimetria, batimetriák, vízmélység
  it: batimetria, profondità del mare
  lt: batimetrija
  lv: batimetrija
  mt: batimetrija
  nl: bathymetrie, waterdiepte
  pl: batymetria, głębokość morza
  pt: batimetria
  ro: batimetrie
  sk: batymetria
  sl: batimetrija
  sv: djupdata, batymetri
  see: seabed

dune:
  de: Düne
  en: dune
  es: duna
  fr: dune
  it: dune
  nl: duin, duinen
  pl: wydma
  see: coast
  broader: landform

cave:
  de: Höhle
  en: cave
  es: cueva
  fr: grotte
  it: grotta, grotte
  nl: grot
  pl: jaskinia
  see: geology, caving

hedge:
  de: Hecke
  en: hedge, hedgerow, hedges
  es: seto
  fr: haie, haies
  it: siepe, siepi
  nl: ?hagen, heg, heggen, houtkant
  pl: żywopłot
  pt: ?sebes
  see: green space, agroforestry, carbon farming, regenerative agriculture, agroecology, permaculture

meadow:
  bg: ливади
  cs: louka
  da: eng
  de: Wiese, Grünland
  el: λιβάδι
  en: meadow, grassland
  es: pradera, ?prado
  et: niit, heinamaa, niidi
  fi: niitty
  fr: prairie
  ga: móinéar, móinéir, móinéirí
  hr: livada
  hu: rét, kaszáló
  it: ?prati, ?prato
  lv: pļavas
  nl: grasland
  pl: łąka
  ro: fâneață, fânețe
  sk: lúky
  sl: travnik
  sv: äng
  see: pasture, grassland, hay, grazing, permanent grassland
  broader: grassland

veteran tree:
  de: Baumdenkmal
  en: veteran tree
  es: árboles singulares, árboles monumentales
  fr: arbre remarquable
  it: alberi monumentali, alberi di pregio, alberi secolari, piante monumentali
  nl: monumentale bomen, waardevolle bomen, bijzondere bomen, beschermde bomen, beschermwaardige bomen
  pl: drzewa pomnikowe
  see: tree, natural monument
  broader: tree

natural monument:
  de: Naturdenkmal
  en: natural monument
  es: monumento natural
  fr: monument naturel
  it: monumento naturale
  nl: natuurmonument
  pl: pomnik przyrody, pomniki przyrody
  see: veteran tree
  broader: protected area

tree felling:
  bg: рязане на дървета
  cs: kácení stromů
  da: fælde træ, træfældning
  de: Baumfällung, gefällte Bäume
  en: tree felling
  es: tala de árboles, árboles talados
  fi: puiden kaato, puunkaato, puunkaadon
  fr: abattage d'arbres, abattage d'arbre
  hr: sječa stabala, sječa stabla
  hu: favágás, fakivágás
  it: abbattimento alberi, alberi abbattuti, abbattimenti
  nl: bomenkap, vellen, gekapte bomen, te kappen bomen, kaplijst, velling
  pl: wycinka drzew, wycięte drzewa
  pt: abate de árvores, corte de árvores
  ro: tăieri de copaci
  sk: výrub stromov
  sl: posek dreves
  sv: trädfällning, fälla träd
  see: tree, felling permit, forestry, timber harvest, forest ranger, urban trees, tree inventory, tree planting
  see nl: houtopstand

green corridor:
  de: Grünzug, Grünkorridor
  en: green corridor
  es: corredor verde
  fr: trame verte
  it: corridoio verde
  nl: groenas, groenstructuur
  pl: zielony korytarz
  see: green space, ecological corridor, green infrastructure
  broader: green space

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
  cs: vegetační index
  de: Vegetationsindex
  el: δείκτης βλάστησης
  en: vegetation index
  es: índice de vegetación
  et: taimkatteindeks, taimkatteindeksi
  fi: kasvillisuusindeksi
  fr: indice de végétation
  hr: vegetacijski indeks
  hu: vegetációs index
  it: indice di vegetazione
  lt: augmenijos indeksas
  lv: veģetācijas indekss
  nl: vegetatie-index
  pl: wskaźnik wegetacji
  pt: índice de vegetação
  ro: indice de vegetație
  sk: vegetačný index
  sl: vegetacijski indeks
  sv: vegetationsindex
  see: crop monitoring, remote sensing, plant, normalised difference vegetation index, yield forecast

wild boar:
  bg: глиган, дива свиня
  cs: divočák
  de: Wildschwein
  en: wild boar
  es: jabalí, jabalíes
  et: metssiga
  fr: sanglier
  hr: divlja svinja
  hu: vaddisznó
  it: cinghiale, cinghiali
  lt: šernai
  lv: mežacūka
  nl: everzwijn, wild zwijn
  pl: ?dziki, dzików, dzik
  pt: javalis
  sk: diviak
  sl: divji prašič
  sv: vildsvin
  see: wildlife, animal, roe deer, deer, moose
  broader: wildlife

stray animals:
  de: Streuner
  el: αδέσποτα ζώα, αδέσποτα
  en: stray animals
  es: animales abandonados
  et: hulkuvad loomad, kodutud loomad
  fr: animaux errants
  ga: ainmhithe strae
  hu: kóbor állatok
  it: randagismo, randagi
  lt: beglobiai gyvūnai
  lv: klaiņojoši dzīvnieki, bezsaimnieka dzīvnieki
  mt: annimali abbandunati
  nl: zwerfdieren
  pl: bezdomne zwierzęta
  sl: zapuščene živali
  see: animal shelter, stray cats, stray dogs, dog adoption, pet adoption, lost pet

stray cats:
  de: streunende Katzen, Katzenkolonie, Straßenkatzen
  en: stray cats, feral cats
  es: colonias felinas
  fr: chats errants
  it: colonie feline, oasi feline
  mt: qtates tat-triq
  nl: zwerfkatten, zwerfkattenbeleid, zwerfkat
  pl: bezdomne koty, koty wolno żyjące
  see: stray animals, animal shelter, stray dogs
  broader: stray animals

stray dogs:
  bg: бездомни кучета, улични кучета
  cs: toulaví psi
  de: streunende Hunde
  el: αδέσποτος σκύλος
  en: stray dogs
  es: perros callejeros
  fr: chiens errants
  ga: madraí strae
  hr: napušteni psi
  hu: kóbor kutya
  it: cani vaganti
  lv: klaiņojoši suņi
  mt: klieb abbandunati
  nl: zwerfhonden
  pl: bezdomne psy, bezpański pies
  ro: câini fără stăpân, câini comunitari
  sk: túlavé psy
  sl: potepuški psi
  see: stray animals, animal shelter, dog adoption, pet adoption, stray cats
  broader: stray animals

hunter:
  bg: ловец
  cs: myslivec
  da: jæger
  de: Jäger
  en: hunter
  es: cazador
  et: jahimees
  fi: metsästäjä
  fr: chasseur
  hr: lovac
  it: cacciatori, cacciatore
  lt: medžiotojas
  lv: mednieks
  mt: kaċċatur
  nl: jagers, ?jager
  pl: myśliwi
  pt: caçador
  sk: poľovník
  sl: lovec
  see: hunting, angling, hunting ground, fishing licence, hunting licence

hunting ground:
  cs: honitba
  de: Jagdrevier, Jagdgebiet
  en: hunting ground, hunting area
  es: coto de caza
  fr: territoire de chasse
  hr: lovište
  hu: vadászterület
  it: ambiti territoriali di caccia, ambito territoriale di caccia
  nl: jachtgebied, jachtterrein, wildbeheereenheid
  pl: obwód łowiecki
  pt: zona de caça
  sk: poľovný revír
  sl: lovišče
  see: hunting, angling, hunter, fishing licence, hunting licence

fishing spot:
  cs: rybářský revír
  de: Angelplatz, Angelstelle, Angelgewässer, Angelplätze
  en: fishing spot
  es: zonas de pesca, coto de pesca
  fr: parcours de pêche
  it: luoghi di pesca
  nl: vislocatie, visplaats, visstek, viswater, hengelplaats
  pl: łowisko
  sk: rybársky revír
  see: angling

substation:
  bg: подстанция
  cs: rozvodna, rozvoden
  de: Umspannwerk
  el: υποσταθμός
  en: substation
  es: subestación
  et: alajaam
  fi: sähköasema
  fr: poste électrique
  ga: fostáisiún, fostáisiúin
  hu: alállomás
  it: sottostazione
  lt: pastotė, pastočių
  lv: apakšstacija
  mt: sottostazzjon
  nl: hoogspanningsstation
  pl: stacja elektroenergetyczna
  pt: subestação, subestações
  sk: rozvodňa
  sl: razdelilna transformatorska postaja
  sv: ställverk
  see: power line, electricity grid, transformer station, transformer, high voltage, pylon
  broader: energy infrastructure

transformer station:
  cs: trafostanice
  da: transformerstation
  de: Trafostation
  en: transformer station
  es: centro de transformación
  fi: muuntamo
  fr: poste de transformation
  hr: trafostanica
  hu: transzformátorállomás
  it: cabina elettrica
  lt: transformatorinė
  nl: transformatorhuisje, transformatorstation
  pl: stacja transformatorowa
  pt: posto de transformação
  ro: stație de transformare
  sk: trafostanica
  sl: transformatorska postaja
  sv: transformatorstation
  see: substation, power line, transformer, high voltage, pylon
  broader: energy infrastructure

heat action plan:
  de: Hitzeaktionsplan, Hitzeschutzplan
  en: heat action plan, heatwave plan
  es: plan de calor
  fr: plan canicule
  it: piano caldo
  nl: hitteplan
  pl: plan na upały
  see: heatwave

water outage:
  de: Wasserausfall
  en: water outage
  es: corte de agua
  fr: coupure d'eau
  it: interruzione idrica
  nl: wateronderbreking
  pl: przerwa w dostawie wody
  pt: corte de água
  ro: întrerupere apă
  see: water supply

storm sewer:
  bg: дъждовна канализация
  cs: dešťová kanalizace
  de: Regenwasserkanal
  en: storm sewer
  es: red de pluviales
  fr: réseau d'eaux pluviales
  hr: kišna kanalizacija
  it: fognatura bianca
  lv: lietus kanalizācija
  nl: regenwaterafvoer, regenwaterriool
  pl: kanalizacja deszczowa
  see: sewerage, stormwater
  broader: sewerage

glacier melt:
  de: Gletscherschmelze
  en: glacier melt
  es: deshielo de glaciares
  fr: fonte des glaciers
  it: scioglimento dei ghiacciai
  nl: smeltende gletsjers
  pl: topnienie lodowców
  see: glacier
  broader: glacier

cetacean:
  de: Waltiere
  en: cetacean
  es: cetáceos
  fr: cétacés
  it: cetacei
  nl: walvisachtigen
  pl: walenie
  pt: cetáceos
  see: marine mammals
  broader: marine mammals

lost pet:
  de: Fundtiere, vermisste Tiere
  en: lost pet
  es: animales perdidos, perro perdido
  fi: löytöeläimet
  fr: animal perdu, chien perdu
  it: animali smarriti, cane smarrito
  nl: vermiste dieren
  pl: zaginione zwierzęta
  sv: hittedjur
  see: animal shelter, stray animals

habitat map:
  de: Biotopkarte, Biotopwertkarte
  en: habitat map
  es: mapa de hábitats
  fr: cartographie des habitats
  it: carta degli habitat
  nl: biologische waarderingskaart, habitatkaart
  pl: mapa siedlisk
  see: habitat, biodiversity
  broader: habitat
