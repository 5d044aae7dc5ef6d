# Nature, environment, farming, food and maps: everyday words. See ../../../compile.c.

air:
  bg: въздух
  cs: ovzduší
  de: Luft
  en: air
  es: aire
  fr: air
  hr: zrak
  hu: levegő
  it: aria
  nl: lucht
  pl: powietrze
  sk: ovzdušie
  sl: zrak
  see: air quality

emission:
  bg: емисии
  cs: emise
  de: Emission, Ausstoß, Emissionen
  el: εκπομπές ρύπων
  en: emission
  es: emisión, emisiones
  et: heitkogus, heitkogused
  fi: päästöt
  fr: émission
  hr: emisije
  it: emissione, emissioni
  nl: uitstoot, emissie
  pl: emisja, ?emisje
  ro: emisii
  sk: emisie
  sl: emisije
  see: greenhouse gas, industrial emissions, carbon dioxide, emission factor

dust:
  bg: прах
  cs: prach
  de: Staub
  en: dust
  es: polvo
  fr: poussière
  hr: prašina
  it: polveri
  nl: ?stof
  pl: pył, kurz
  sk: prach
  sl: prah
  see: particulate matter, PM2.5

ammonia:
  bg: амоняк
  cs: amoniak, čpavek, čpavku
  da: ammoniak
  de: Ammoniak, NH3
  el: αμμωνία
  en: ammonia
  es: amoníaco, NH3
  et: ammoniaak
  fi: ammoniakki, ammoniakin
  fr: ammoniac, NH3
  ga: amóinia
  hr: amonijak
  hu: ammónia, ammóniák
  it: ammoniaca, NH3
  lt: amoniakas
  lv: amonjaks
  mt: ammonijaka
  nl: ammoniak, NH3
  pl: amoniak, NH3
  pt: amoníaco, amónia
  ro: amoniac
  sk: amoniak, čpavok, čpavku
  sl: amonijak
  sv: ammoniak
  see: methane

nitrogen:
  da: kvælstof
  de: Stickstoff
  en: nitrogen
  es: nitrógeno
  et: lämmastik
  fi: typpi
  fr: azote
  ga: nítrigin
  hr: dušik
  hu: nitrogén
  it: azoto
  lt: azotas
  lv: slāpeklis
  nl: stikstof
  pl: azot
  pt: azoto, nitrogénio
  ro: azot
  sk: dusík
  sl: dušik
  sv: kväve
  see: nitrate, nitrate vulnerable zone, nitrogen deposition

phosphorus:
  de: Phosphor
  en: phosphorus
  es: fósforo
  fi: fosfori
  fr: phosphore
  it: fosforo
  nl: fosfor
  pl: fosfor
  sv: fosfor
  see: phosphate, nitrate

phosphate:
  de: Phosphat
  en: phosphate
  es: fosfato
  fr: phosphate
  it: fosfati
  nl: fosfaat
  pl: fosforany
  see: phosphorus, nitrate

mercury:
  bg: живак
  cs: rtuť
  da: kviksølv
  de: Quecksilber
  el: υδράργυρος
  en: mercury
  es: mercurio
  et: elavhõbe
  fi: elohopea
  fr: mercure
  hr: ?živa
  hu: higany
  it: mercurio
  lt: gyvsidabris
  lv: dzīvsudrabs
  mt: merkurju
  nl: kwik
  pl: rtęć
  pt: mercúrio
  ro: mercur
  sk: ortuť
  sl: živo srebro
  sv: kvicksilver
  see: heavy metals, lead metal, cadmium, arsenic
  broader: heavy metals

lead metal:
  bg: олово
  cs: olovo
  da: bly
  de: Blei
  el: μόλυβδος
  en: lead metal, ?lead
  es: plomo
  et: plii
  fi: lyijy
  fr: plomb
  ga: luaidhe
  hr: olovo
  hu: ólom
  it: piombo
  lt: švinas
  lv: svins
  mt: ċomb
  nl: lood
  pl: ołów, ołowiu
  pt: chumbo
  ro: plumb
  sk: olovo
  sl: svinec, svinca
  sv: bly
  see: heavy metals, mercury, cadmium, arsenic
  broader: heavy metals

arsenic:
  de: Arsen
  en: arsenic
  es: arsénico
  fr: arsenic
  it: arsenico
  nl: arseen
  pl: arsen
  pt: arsénio
  ro: arsen
  see: heavy metals, lead metal, mercury, cadmium
  broader: heavy metals

cadmium:
  de: Cadmium
  en: cadmium
  es: cadmio
  fr: cadmium
  it: cadmio
  nl: cadmium
  pl: kadm
  pt: cádmio
  ro: cadmiu
  sv: kadmium
  see: heavy metals, lead metal, mercury, arsenic
  broader: heavy metals

radon:
  bg: радон
  cs: radon
  da: radon
  de: Radon
  el: ραδόνιο
  en: radon
  es: radón
  et: radoon
  fi: radon
  fr: radon
  ga: radón
  hr: radon
  hu: radon
  it: radon
  lt: radonas
  lv: radons
  mt: radon
  nl: radon
  pl: radon
  pt: radão
  ro: radon
  sk: radón
  sl: radon
  sv: radon
  see: radiation, radiation protection
  broader: radiation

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
  da: glyphosat
  de: Glyphosat
  en: glyphosate
  es: glifosato
  fi: glyfosaatti
  fr: glyphosate
  hu: glifozát
  it: glifosato
  nl: glyfosaat
  pl: glifosat
  pt: glifosato
  ro: glifosat
  sv: glyfosat
  see: pesticide, herbicide, plant health, insecticide, fungicide
  broader: herbicide

herbicide:
  bg: хербициди
  cs: herbicidy
  da: ukrudtsmiddel
  de: Herbizid, Herbizide, Unkrautvernichter
  en: herbicide, weedkiller
  es: herbicida, herbicidas
  et: herbitsiid
  fr: herbicide, désherbant
  ga: fiailnimh
  hr: herbicidi
  hu: gyomirtó
  it: erbicidi, diserbanti
  lt: herbicidai
  lv: herbicīdi
  nl: herbicide, onkruidverdelger
  pl: herbicydy
  pt: herbicidas
  ro: erbicide
  sk: herbicídy
  sl: herbicidi
  sv: ogräsmedel
  see: pesticide, glyphosate, plant health, insecticide, fungicide, weed control
  broader: pesticide

insecticide:
  de: Insektizid, Insektizide
  el: εντομοκτόνα
  en: insecticide
  es: insecticida
  fr: insecticide
  hu: rovarirtó
  it: insetticidi, insetticida
  nl: insecticide
  pl: insektycydy
  pt: inseticida
  ro: insecticid
  see: pesticide, herbicide, glyphosate, plant health, fungicide
  broader: pesticide

fungicide:
  de: Fungizid
  en: fungicide
  es: fungicida
  fr: fongicide
  it: fungicidi
  nl: fungicide
  pl: fungicydy
  ro: fungicid
  see: pesticide, herbicide, glyphosate, plant health, insecticide
  broader: pesticide

microplastics:
  bg: микропластмаси
  cs: mikroplasty
  da: mikroplast
  de: Mikroplastik
  el: μικροπλαστικά
  en: microplastics
  es: microplásticos
  et: mikroplast, mikroplasti
  fi: mikromuovi
  fr: microplastiques
  ga: micreaphlaistigh
  hr: mikroplastika
  hu: mikroműanyag
  it: microplastiche
  lt: mikroplastikas
  lv: mikroplastmasa
  mt: mikroplastik
  nl: microplastics
  pl: mikroplastik
  pt: microplásticos
  ro: microplastice
  sk: mikroplasty
  sl: mikroplastika
  sv: mikroplast
  see: plastic waste
  broader: plastic waste

coliform bacteria:
  de: Kolibakterien
  en: coliform bacteria
  es: coliformes
  fr: coliformes
  it: coliformi
  nl: colibacteriën
  pl: bakterie coli
  see: E. coli
  broader: bacteria

E. coli:
  de: E. coli
  en: E. coli, Escherichia coli
  es: E. coli
  fr: E. coli
  it: Escherichia coli
  nl: E. coli
  pl: E. coli
  see: coliform bacteria
  broader: coliform bacteria

blue-green algae:
  cs: sinice
  da: blågrønalger
  de: Blaualgen, Cyanobakterien
  el: κυανοβακτήρια
  en: blue-green algae, cyanobacteria
  es: cianobacterias
  et: sinivetikad
  fi: sinilevä, sinilevätilanne
  fr: cyanobactéries
  hr: cijanobakterije
  hu: kékalga
  it: cianobatteri
  lt: melsvabakterės
  lv: zilaļģes
  nl: blauwalg, cyanobacteriën
  pl: sinice
  pt: cianobactérias
  ro: cianobacterii
  sk: sinice
  sl: modrozelene alge
  sv: cyanobakterier
  see: algae, algal bloom, seaweed
  broader: algae

monitoring station:
  bg: измервателна станция
  cs: měřicí stanice
  da: målestation
  de: Messstation, Messstelle, Messpunkt
  el: σταθμός μέτρησης
  en: monitoring station, measuring station
  es: estación de medición, estación de control, punto de muestreo
  et: seirejaam, mõõtejaam
  fi: mittausasema
  fr: station de mesure, point de mesure
  ga: stáisiún tomhais
  hr: mjerna postaja
  hu: mérőállomás
  it: stazione di monitoraggio, centralina, stazione di misura, stazione di rilevamento, centralina di monitoraggio
  lt: matavimo stotis, matavimo stočių
  lv: novērojumu stacija, mērstacija
  mt: stazzjon tal-kejl
  nl: meetstation, meetpunt, meetlocatie, meetplaats
  pl: stacja pomiarowa, punkt pomiarowy
  pt: estação de medição, estações de medição
  ro: stație de măsurare
  sk: meracia stanica
  sl: merilna postaja
  sv: mätstation
  see: environmental monitoring, data logger, air monitoring station

water sample:
  da: vandprøve
  de: Wasserprobe
  en: water sample
  es: muestra de agua
  fr: échantillon d'eau
  it: campione d'acqua
  nl: watermonster, waterstaal
  pl: próbka wody
  sv: vattenprov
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
  broader: pollution

effluent discharge:
  de: Abwassereinleitung, Einleitstelle
  en: effluent discharge
  es: vertidos
  fr: rejets d'eaux usées
  it: scarichi idrici, ?scarichi
  nl: lozing, lozingspunt
  pl: zrzut ścieków
  see: wastewater
  broader: wastewater

air pressure:
  bg: атмосферно налягане
  cs: tlak vzduchu
  da: lufttryk
  de: Luftdruck
  el: ατμοσφαιρική πίεση
  en: air pressure, atmospheric pressure
  es: presión atmosférica
  et: õhurõhk, õhurõhu
  fi: ilmanpaine
  fr: pression atmosphérique
  ga: brú an aeir
  hr: tlak zraka
  hu: légnyomás
  it: pressione atmosferica
  lt: atmosferos slėgis
  lv: atmosfēras spiediens
  mt: pressjoni atmosferika
  nl: luchtdruk
  pl: ciśnienie atmosferyczne
  pt: pressão atmosférica
  ro: presiune atmosferică
  sk: tlak vzduchu
  sl: zračni tlak
  sv: lufttryck
  see: humidity
  broader: weather

thunderstorm:
  bg: гръмотевична буря, гръмотевици
  cs: bouřka
  da: tordenvejr
  de: Gewitter
  en: thunderstorm
  es: tormenta eléctrica, tormenta
  et: äike, äikesetorm
  fi: ukkonen, ukonilma, ukkosen
  fr: orage
  ga: stoirm thoirní
  hr: grmljavina, grmljavinsko nevrijeme
  hu: zivatar
  it: ?temporale
  lt: perkūnija
  lv: negaiss
  nl: onweer
  pl: burza
  pt: trovoada
  sk: búrka
  sl: nevihta
  sv: åska, åskväder
  see: lightning strike, storm, hurricane, hail, tornado
  broader: storm

tornado:
  de: Tornado, Windhose
  el: ανεμοστρόβιλος
  en: tornado
  es: tornado
  fr: tornade
  it: tromba d'aria, tornado
  nl: windhoos, tornado
  pl: trąba powietrzna, tornado
  ro: tornadă
  see: storm, hurricane, hail, thunderstorm, lightning strike
  broader: storm

hurricane:
  bg: ураган
  da: ?orkan, tropisk orkan
  de: Hurrikan
  en: hurricane
  es: huracán
  fi: hirmumyrsky
  fr: ouragan
  it: uragano
  lt: uraganas
  nl: ?orkaan, tropische orkaan
  pl: huragan
  pt: furacão
  ro: uragan
  sv: ?orkan, tropisk orkan
  see: storm, hail, thunderstorm, lightning strike, tornado, hurricane-force storm
  broader: storm

hurricane-force storm:
  cs: orkán
  da: ?orkan
  de: Orkan
  en: hurricane-force storm, hurricane-force wind
  es: viento huracanado
  fr: vent de force ouragan
  hu: orkán
  it: vento di uragano
  nl: ?orkaan, orkaankracht
  pl: orkan
  sk: orkán
  sv: ?orkan
  see: storm, hurricane
  broader: storm

wind speed:
  bg: скорост на вятъра, сила на вятъра
  cs: rychlost větru, síla větru
  da: vindhastighed, vindstyrke
  de: Windgeschwindigkeit, Windstärke
  el: ταχύτητα ανέμου
  en: wind speed
  es: velocidad del viento
  et: tuulekiirus
  fi: tuulennopeus, tuulennopeuden
  fr: vitesse du vent
  ga: luas gaoithe
  hr: brzina vjetra, jačina vjetra
  hu: szélsebesség, szélerősség
  it: velocità del vento
  lt: vėjo greitis
  lv: vēja ātrums
  mt: veloċità tar-riħ
  nl: windsnelheid, windkracht
  pl: prędkość wiatru, siła wiatru
  pt: velocidade do vento
  ro: viteza vântului
  sk: rýchlosť vetra, sila vetra
  sl: hitrost vetra, moč vetra
  sv: vindhastighet, vindstyrka
  see: wind, wind direction, wind gust
  broader: wind

wind gust:
  de: Windböe, Böen
  en: wind gust, gust, gusts
  es: racha de viento, ráfaga, rachas de viento
  fr: rafale, rafales
  hu: széllökés
  it: raffica, raffiche
  nl: windstoot, windstoten
  pl: porywy wiatru
  pt: rajadas
  ro: rafale
  see: wind, wind speed, wind direction
  broader: wind

sunshine duration:
  bg: слънчево греене
  cs: sluneční svit
  da: solskinstimer
  de: Sonnenstunden, Sonnenscheindauer, Sonnenschein
  el: ηλιοφάνεια
  en: sunshine duration, sunshine hours, sunshine
  es: horas de sol, insolación
  et: päikesepaiste
  fi: auringonpaiste
  fr: ensoleillement
  hr: osunčanost
  hu: napsütés
  it: ore di sole, eliofania, soleggiamento
  lt: saulės spindėjimas
  nl: zonuren, zonneschijnduur, zonneschijn
  pl: usłonecznienie
  pt: insolação, horas de sol
  ro: ore de soare
  sk: slnečný svit
  sv: soltimmar
  see: solar radiation, UV index, sun, ultraviolet
  broader: weather

ultraviolet:
  bg: UV лъчение
  cs: záření UV
  de: UV-Strahlung
  en: ultraviolet, UV
  es: radiación ultravioleta, rayos UV, ultravioleta
  et: UV kiirgus
  fr: ultraviolet, UV
  hr: UV zračenje
  it: raggi UV, ultravioletta
  nl: uv-straling
  pl: promieniowanie UV
  pt: raios UV, ultravioleta
  ro: raze UV
  sk: UV žiarenie
  sl: UV sevanje
  sv: UV-strålning
  see: solar radiation, UV index, sunshine duration, sun
  broader: solar radiation

sun:
  bg: слънце
  cs: slunce
  de: Sonne
  el: ήλιος
  en: sun
  es: sol
  fr: soleil
  ga: grian
  hr: sunce
  it: ?sole
  lt: saulė
  lv: saule
  mt: xemx
  nl: zon
  pl: słońce
  pt: ?sol
  ro: ?soare
  sk: slnko
  sl: sonce
  see: solar radiation, sunshine duration, UV index, ultraviolet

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
  et: külm
  fr: froid
  ga: fuacht, fuachta
  it: freddo
  mt: kesħa
  nl: kou, koude
  pl: zimno, chłód
  see: cold wave, frost, temperature, thermometer
  broader: weather

frost day:
  de: Frosttag
  en: frost day
  es: días de helada
  fr: jours de gel
  it: giorni di gelo
  nl: vorstdagen
  pl: dni mroźne
  see: frost
  broader: frost

rainy day:
  de: Regentag, Niederschlagstag
  en: rainy day
  es: días de lluvia
  fr: jours de pluie
  it: giorni di pioggia, giorni piovosi
  nl: regendagen, neerslagdagen
  pl: dni z opadem, dni deszczowe
  see: precipitation
  broader: precipitation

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
  see: ozone layer

permafrost:
  bg: вечна замръзналост
  cs: permafrost
  da: permafrost
  de: Permafrost
  en: permafrost
  es: permafrost
  et: igikelts
  fi: ikirouta
  fr: pergélisol
  hr: permafrost
  hu: permafroszt, permafrosztok
  it: permafrost
  lt: amžinasis įšalas
  lv: mūžīgais sasalums
  nl: permafrost
  pl: wieczna zmarzlina
  pt: permafrost
  ro: permafrost
  sk: permafrost
  sl: permafrost
  sv: permafrost
  see: glacier, sea ice

sea ice:
  de: Meereis
  en: sea ice
  es: hielo marino
  et: merejää
  fi: merijää
  fr: banquise
  it: ghiaccio marino
  nl: zee-ijs
  pl: lód morski
  pt: gelo marinho
  sv: havsis
  see: glacier, permafrost

tide:
  bg: приливи
  cs: příliv a odliv
  da: tidevand, ebbe og flod
  de: Gezeiten, Tide, Ebbe und Flut, Gezeitenkalender
  el: παλίρροια
  en: tide, tides, tide times
  es: marea, mareas, tabla de mareas
  et: looded
  fi: vuorovesi, vuoroveden
  fr: marée, horaires des marées
  ga: taoide, taoidí
  hr: plima i oseka
  hu: árapály
  it: marea, maree
  lt: potvyniai ir atoslūgiai
  lv: paisums un bēgums
  mt: marea
  nl: getij, getijden, eb en vloed
  pl: pływy, pływy morskie
  pt: maré, marés, tabela de marés
  ro: maree
  sk: príliv a odliv
  sl: plimovanje
  sv: tidvatten, ebb och flod
  see: tide gauge, sea level, wave height, sea wave, sea level rise, tidal energy

sea wave:
  de: Seegang, Wellen
  el: κύματα
  en: sea wave, ?waves
  es: oleaje, olas
  et: lained
  fr: houle, ?vagues
  it: moto ondoso, ?onde, ondametrico
  mt: mewġ
  nl: golven
  pl: falowanie, ?fale, falowanie morza
  pt: agitação marítima, ondas
  ro: valuri
  see: wave height, sea level, tide, sea level rise, wave energy

wave height:
  bg: височина на вълните
  cs: výška vln
  da: bølgehøjde
  de: Wellenhöhe
  el: ύψος κύματος
  en: wave height
  es: altura de ola
  et: lainekõrgus
  fi: aallonkorkeus
  fr: hauteur des vagues
  hr: visina valova
  hu: hullámmagasság
  it: altezza d'onda
  lt: bangų aukštis, bangų aukščio
  lv: viļņu augstums
  nl: golfhoogte
  pl: wysokość fal
  sv: våghöjd
  see: sea wave, sea level, tide, sea level rise
  broader: sea wave

bay:
  de: Bucht
  en: bay, gulf
  es: bahía, golfo
  fr: baie, golfe
  it: baia, golfo
  nl: baai
  pl: zatoka

North Sea:
  da: Nordsøen, Vesterhavet
  de: Nordsee
  en: North Sea
  es: mar del Norte
  fr: mer du Nord
  it: Mare del Nord
  nl: Noordzee
  pl: Morze Północne
  see: sea, Baltic Sea
  broader: sea

Baltic Sea:
  da: Østersøen
  de: Ostsee
  en: Baltic Sea
  es: mar Báltico
  fi: Itämeri
  fr: mer Baltique
  it: Mar Baltico
  nl: Oostzee
  pl: Bałtyk, Morze Bałtyckie
  sv: Östersjön
  see: sea, North Sea
  broader: sea

Mediterranean:
  de: Mittelmeer
  en: Mediterranean
  es: Mediterráneo
  fr: Méditerranée
  it: Mediterraneo
  nl: Middellandse Zee
  pl: Morze Śródziemne
  broader: sea

Atlantic:
  de: Atlantik
  en: Atlantic
  es: Atlántico
  fr: Atlantique
  it: Atlantico
  nl: Atlantische Oceaan
  pl: Atlantyk
  broader: sea

Adriatic:
  de: Adria
  en: Adriatic
  es: Adriático
  fr: Adriatique
  hr: Jadran
  it: Adriatico
  nl: Adriatische Zee
  pl: Adriatyk
  sl: Jadran
  see: sea
  broader: sea

Alps:
  de: Alpen
  en: Alps
  es: Alpes
  fr: Alpes
  it: Alpi
  nl: Alpen
  pl: Alpy
  see: mountain, hill, mountain peak, mountain hut
  broader: mountain

Pyrenees:
  de: Pyrenäen
  en: Pyrenees
  es: Pirineos
  fr: Pyrénées
  it: Pirenei
  nl: Pyreneeën
  pl: Pireneje
  see: mountain
  broader: mountain

Rhine:
  de: Rhein
  en: Rhine
  es: Rin
  fr: Rhin
  it: Reno
  nl: Rijn
  pl: ?Ren
  see: river
  broader: river

Danube:
  bg: Дунав
  de: Donau
  en: Danube
  es: Danubio
  fr: Danube
  hu: Duna
  it: Danubio
  nl: Donau
  pl: Dunaj
  ro: Dunăre
  sk: Dunaj
  see: river, hydrography, catchment, watercourse, brook
  broader: river

Vistula:
  de: Weichsel
  en: Vistula
  es: Vístula
  fr: Vistule
  it: Vistola
  nl: Wisła
  pl: Wisła
  broader: river

Scheldt:
  de: Schelde
  en: Scheldt
  es: Escalda
  fr: Escaut
  it: Schelda
  nl: Schelde
  pl: Skalda
  broader: river

Meuse:
  de: Maas
  en: Meuse
  es: Mosa
  fr: Meuse
  it: Mosa
  nl: Maas
  pl: Moza
  broader: river

brook:
  cs: potok
  da: bæk
  de: Bach, Bäche
  el: ρέμα
  en: brook, creek, ?stream
  es: arroyo
  et: oja
  fi: puro
  fr: ruisseau
  ga: ?sruth, sruthán
  hr: potok
  hu: patakok, patak
  it: torrente, ruscello
  lt: upelis
  lv: strauts
  nl: beek, beken
  pl: potok, strumień
  pt: ribeira, riacho
  sk: potok
  sl: potok
  sv: bäck
  see: watercourse, river, hydrography, catchment, Danube
  see es: ramblas
  broader: watercourse

watercourse:
  cs: vodní tok
  da: vandløb
  de: Fließgewässer, Wasserlauf, Wasserläufe
  en: watercourse
  es: curso de agua
  et: vooluveekogu
  fr: cours d'eau
  hr: vodotok
  hu: vízfolyás
  it: corso d'acqua, corsi d'acqua
  lv: ūdenstece
  nl: waterloop, waterlopen, watergang
  pl: ciek, ciek wodny
  pt: curso de água
  ro: curs de apă
  sk: vodný tok
  sl: vodotok
  sv: vattendrag
  see: river, hydrography, catchment, Danube, brook
  broader: water body

catchment:
  bg: воден басейн
  cs: povodí
  de: Flusseinzugsgebiet, Einzugsgebiet, Flussgebiet
  el: λεκάνη απορροής
  en: catchment, river basin, watershed
  es: cuenca hidrográfica, cuenca
  et: vesikond, vesikonna, valgala
  fi: valuma-alue
  fr: bassin versant
  ga: abhantrach
  hr: slivno područje, sliv
  hu: vízgyűjtő
  it: bacino idrografico, bacini idrografici
  lt: upės baseinas, upių baseinas
  lv: sateces baseins
  mt: baċir tax-xmara
  nl: stroomgebied, ?bekken
  pl: zlewnia, dorzecze
  pt: bacia hidrográfica
  ro: bazin hidrografic
  sk: povodie
  sl: povodje, porečje
  sv: avrinningsområde
  see: river, river basin management, Water Framework Directive, hydrography, Danube, watercourse, brook

floodplain:
  de: Überschwemmungsgebiet, Aue, Überflutungsfläche
  en: floodplain, flood zone
  es: zona inundable, llanura de inundación
  fr: zone inondable
  hr: poplavno područje
  it: aree inondabili, aree allagabili, golena, fasce fluviali, aree esondabili
  nl: overstromingsgebied, uiterwaard, overstromingsgevoelig, overstroombaar
  pl: teren zalewowy, obszar zalewowy
  ro: zone inundabile
  sl: poplavno območje
  see: flood, flooded areas, flood risk, flood protection, flood mapping

flooded areas:
  de: überflutete Flächen
  en: flooded areas
  es: zonas inundadas
  fr: zones inondées
  it: aree alluvionate
  nl: overstroomde gebieden
  pl: tereny zalane
  see: floodplain, flood risk
  broader: flood

flood protection:
  de: Hochwasserschutz, Hochwasserschutzanlage
  en: flood protection, flood defence
  es: protección contra inundaciones
  fr: protection contre les crues
  hu: árvízvédelem, árvízvédelmi
  it: difesa idraulica
  nl: waterkering, waterveiligheid
  pl: ochrona przeciwpowodziowa
  see: dyke, flood, coastal erosion, flood risk, floodplain, flood mapping

water board:
  de: Wasserverband
  en: water board
  es: confederación hidrográfica
  fr: agence de l'eau
  it: autorità di bacino
  nl: waterschap, hoogheemraadschap
  pl: spółka wodna, Wody Polskie
  see: water, water management

fresh water:
  da: ferskvand
  de: Süßwasser
  en: fresh water, freshwater
  es: agua dulce
  fi: makea vesi
  fr: eau douce
  hu: édesvíz
  it: acqua dolce, acque dolci
  nl: zoetwater, zoet water
  pl: woda słodka, słodkowodny
  sv: sötvatten
  see: water, water management, water resources
  broader: water

seawater:
  de: Meerwasser
  en: seawater
  es: agua de mar
  fi: merivesi
  fr: eau de mer
  it: acqua di mare, acque marine
  nl: zeewater
  pl: woda morska
  broader: water

groundwater level:
  bg: ниво на подземните води
  cs: hladina podzemní vody
  da: grundvandsstand
  de: Grundwasserstand, Grundwasserspiegel
  el: στάθμη υπόγειων υδάτων
  en: groundwater level, water table
  es: nivel freático, nivel piezométrico
  et: põhjavee tase
  fi: pohjaveden pinnankorkeus
  fr: niveau piézométrique
  hr: razina podzemne vode
  hu: talajvízszint, talajvízszintek
  it: livello di falda, soggiacenza
  lt: gruntinio vandens lygis
  lv: gruntsūdens līmenis
  nl: grondwaterstand, grondwaterpeil, grondwaterhoogte
  pl: poziom wód gruntowych
  pt: nível freático
  ro: nivel freatic
  sk: hladina podzemnej vody
  sl: gladina podzemne vode
  sv: grundvattennivå, grundvattennivåer
  see: groundwater, piezometer, water well, aquifer, hydrogeology
  broader: groundwater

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
  bg: септична яма
  cs: septik
  da: septiktank
  de: Klärgrube
  el: βόθρος
  en: septic tank
  es: fosa séptica
  et: septik
  fr: fosse septique
  ga: umar seipteach
  hr: septička jama
  it: fossa settica, fossa biologica
  lt: septikas
  lv: septiķis
  nl: septische put, septic tank
  pl: szambo, zbiornik bezodpływowy
  pt: fossa séptica, fossas
  ro: fosă septică
  sk: septik
  sl: greznica
  see: wastewater, sewerage, sewage treatment plant, wastewater treatment
  see de: Kleinkläranlage
  broader: wastewater treatment

marsh:
  bg: блато
  de: Sumpf, Sümpfe
  el: έλος
  en: marsh, swamp
  es: ciénaga, marjal
  fr: marais
  hu: mocsár
  it: palude
  nl: moeras, moerassen
  pl: bagno, bagien
  pt: pântano
  ro: mlaștină
  sl: močvirje
  sv: kärr, sumpmark
  see: wetland, bog, peat
  broader: wetland

bog:
  bg: торфище
  cs: rašeliniště
  da: mose
  de: Moor, Hochmoor
  en: bog, peatland
  es: turbera
  et: turbamaa, raba, soo
  fi: turvemaa, räme, suo
  fr: tourbière
  ga: portach, portaigh, móinteach
  hu: láp
  it: torbiera
  lt: durpynas, pelkė
  lv: kūdrājs, purvs
  nl: veengebied, hoogveen, veen
  pl: torfowisko
  pt: turfeira
  ro: turbărie
  sk: rašelinisko
  sl: barje
  sv: torvmark, mossar, myr
  see: peat, wetland, marsh
  broader: wetland

hill:
  bg: хълм
  cs: kopec
  da: ?bakke
  de: Hügel
  en: hill
  es: colina, cerro
  fi: mäki, mäen
  fr: colline
  ga: cnoc, cnoic
  hr: brdo
  hu: dombok
  it: collina
  mt: għolja
  nl: heuvel
  pl: wzgórze, pagórek
  sk: kopec
  sl: hrib
  sv: kullar
  see: mountain, mountain peak, Alps, mountain hut
  broader: landform

mountain peak:
  bg: ?връх
  cs: vrchol
  da: bjergtop
  de: Berggipfel, Gipfel
  el: κορυφή, βουνοκορφή
  en: mountain peak, ?summit
  es: cima, ?cumbre, ?pico
  fr: ?sommet
  ga: beann
  hr: ?vrh
  hu: hegycsúcs
  it: vetta, vette
  lt: viršukalnė
  lv: virsotne
  nl: bergtop
  pl: szczyt górski, ?szczyt
  pt: cume
  ro: vârf montan, ?vârf
  sl: ?vrh
  sv: bergstopp
  see: mountain, hill, Alps, mountain hut
  broader: mountain

lowland:
  de: Tiefland, Flachland
  en: lowland
  es: llanura
  fr: plaine
  it: pianura
  nl: laagland, laagvlakte
  pl: nizina, równina
  broader: landform

plateau:
  de: Hochebene
  en: plateau
  es: meseta
  fr: plateau
  it: altopiano
  nl: hoogvlakte
  pl: płaskowyż, wyżyna
  broader: landform

desert:
  de: Wüste
  en: desert
  es: desierto
  fr: désert
  it: deserto
  nl: woestijn
  pl: pustynia

desertification:
  bg: опустиняване
  de: Wüstenbildung
  el: ερημοποίηση
  en: desertification
  es: desertificación
  et: kõrbestumine, kõrbestumise
  fi: aavikoituminen, aavikoitumisen
  fr: désertification
  ga: gaineamhlú, gaineamhlaithe
  hr: dezertifikacija
  hu: elsivatagosodás
  it: desertificazione
  lt: dykumėjimas
  lv: pārtuksnešošanās
  mt: deżertifikazzjoni
  nl: woestijnvorming
  pl: pustynnienie
  pt: desertificação
  ro: deșertificare
  sk: dezertifikácia
  sl: dezertifikacija
  sv: ökenspridning
  see: soil erosion

terrain:
  de: Gelände
  en: terrain
  es: ?terreno
  fr: ?terrain
  it: ?terreno
  nl: ?terrein
  pl: ?teren
  see: elevation, topography, landform
  see nl: maaiveld

sand:
  de: Sand
  en: sand
  es: arena
  fr: sable
  hu: homok
  it: sabbia
  nl: zand
  pl: piasek, piasku
  see: building material

rock:
  cs: horniny
  da: bjergart
  de: Gestein, Fels, ?Stein
  el: πετρώματα
  en: rock, stone, rocks
  es: roca, piedra
  et: kivimid
  fi: kivilaji
  fr: roche, ?pierre
  ga: carraigeacha
  hu: kőzet, kőzetek
  it: roccia, rocce, pietra
  lt: uolienos
  lv: ieži
  nl: gesteente, rots, ?steen
  pl: skała, kamień
  sk: hornina
  sv: bergart
  see: lithology, geology, geological map, borehole, geologist

subsoil:
  da: undergrund
  de: Untergrund
  en: subsoil, subsurface
  es: subsuelo
  fr: sous-sol
  it: sottosuolo
  nl: ondergrond
  pl: podłoże
  see: geology

borehole:
  bg: сондаж
  cs: vrty
  da: boringer
  de: Bohrung, Bohrloch, Bohrungen
  en: borehole, drilling, boreholes
  es: sondeo, perforación, sondeos geológicos
  et: puuraugud, puurauk
  fr: forage, forages
  hr: bušotine
  hu: fúrások
  it: perforazione, sondaggi geognostici, sondaggi geologici
  lt: gręžiniai
  lv: urbumi
  nl: boring, boorgat, boringen
  pl: odwiert, otwór wiertniczy, otwory wiertnicze
  pt: furos de sondagem
  ro: foraje
  sk: vrty
  sl: vrtine
  sv: borrhål
  see: geology, geological map, rock, geologist

geological map:
  bg: геоложка карта
  cs: geologická mapa
  da: geologisk kort
  de: geologische Karte
  el: γεωλογικός χάρτης
  en: geological map
  es: mapa geológico
  et: geoloogiline kaart
  fi: geologinen kartta
  fr: carte géologique
  ga: léarscáil gheolaíoch
  hr: geološka karta
  hu: földtani térkép
  it: carta geologica
  lt: geologinis žemėlapis
  lv: ģeoloģiskā karte
  mt: mappa ġeoloġika
  nl: geologische kaart
  pl: mapa geologiczna
  pt: carta geológica
  ro: hartă geologică
  sk: geologická mapa
  sl: geološka karta
  sv: geologisk karta
  see: geology, borehole, rock, geologist, soil map
  broader: geology

rockfall:
  de: Steinschlag, Felssturz
  en: rockfall, rock fall
  es: desprendimiento de rocas, desprendimientos
  fr: chute de pierres, éboulement
  hr: odron
  it: caduta massi
  nl: steenslag
  pl: obryw skalny
  see: landslide, debris flow
  broader: landslide

seismic zone:
  de: Erdbebenzone
  en: seismic zone
  es: zona sísmica
  fr: zonage sismique
  it: zona sismica, classificazione sismica
  nl: aardbevingszone
  pl: strefa sejsmiczna
  see: earthquake, seismic microzonation, seismic hazard
  broader: seismic hazard

seismic microzonation:
  de: seismische Mikrozonierung
  en: seismic microzonation
  es: microzonificación sísmica
  fr: microzonage sismique
  it: microzonazione sismica, microzonazione
  nl: seismische microzonering
  pl: mikrorejonizacja sejsmiczna
  see: seismic zone
  broader: seismic hazard

seismic hazard:
  de: Erdbebengefährdung
  en: seismic hazard
  es: peligrosidad sísmica
  fr: aléa sismique
  it: pericolosità sismica
  nl: aardbevingsgevaar
  pl: zagrożenie sejsmiczne
  ro: risc seismic
  see: seismic zone
  broader: natural hazard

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
  bg: карта на риска
  cs: mapa rizik
  da: risikokort
  de: Gefahrenkarte, Risikokarte
  el: χάρτης επικινδυνότητας
  en: hazard map, risk map
  es: mapa de riesgo, mapa de peligrosidad, mapa de riesgos
  et: riskikaart, ohukaart, riskikaardi, ohukaardi
  fi: riskikartta, vaarakartta
  fr: carte des aléas, carte des risques, carte d'aléas
  ga: léarscáil riosca
  hr: karta rizika, karta opasnosti
  hu: veszélytérkép, kockázati térkép
  it: mappa di pericolosità, carta del rischio, mappa del rischio, carta della pericolosità
  lt: rizikos žemėlapis, pavojų žemėlapis
  lv: riska karte, apdraudējuma karte
  mt: mappa tar-riskju
  nl: risicokaart, gevarenkaart
  pl: mapa zagrożenia, mapa ryzyka
  pt: cartografia de risco, mapa de risco
  ro: hartă de risc, hartă de hazard
  sk: mapa rizík, mapa ohrozenia
  sl: karta tveganja, karta nevarnosti
  sv: riskkarta, farokarta
  see: emergency mapping, flood mapping, flood risk

burnt area:
  de: Brandfläche, Waldbrandfläche
  en: burnt area, burned area
  es: superficie quemada
  fr: surface brûlée
  it: aree percorse dal fuoco, aree bruciate, catasto incendi, percorse dal fuoco, percorse da incendi, superficie bruciata
  nl: verbrande oppervlakte
  pl: pożarzysko
  see: wildfire
  broader: wildfire

storm damage:
  de: Sturmschaden, Sturmschäden
  en: storm damage
  es: daños por temporal
  fr: dégâts de tempête
  it: danni da maltempo
  nl: stormschade
  pl: szkody burzowe
  see: storm, forest damage

household waste:
  bg: битови отпадъци
  de: Hausmüll, Haushaltsabfälle
  en: household waste
  es: residuos domésticos
  fr: déchets ménagers, ordures ménagères
  it: rifiuti domestici
  nl: huishoudelijk afval, huisvuil
  pl: odpady domowe
  see: waste, municipal waste, waste management
  broader: waste

municipal waste:
  cs: komunální odpad
  da: kommunalt affald
  de: Siedlungsabfälle
  el: αστικά απόβλητα
  en: municipal waste
  es: residuos urbanos, residuos municipales
  et: olmejäätmed
  fi: yhdyskuntajäte
  fr: déchets municipaux
  hr: komunalni otpad
  hu: települési hulladék
  it: rifiuti urbani
  lt: komunalinės atliekos
  lv: sadzīves atkritumi
  nl: stedelijk afval
  pl: odpady komunalne
  pt: resíduos urbanos
  ro: deșeuri municipale
  sk: komunálny odpad
  sl: komunalni odpadki
  sv: kommunalt avfall
  see: household waste
  broader: waste

residual waste:
  de: Restmüll, Restabfall
  en: residual waste
  es: fracción resto
  fr: déchets résiduels
  it: indifferenziato, rifiuti indifferenziati
  nl: restafval
  pl: odpady zmieszane
  see: waste
  broader: waste

garden waste:
  da: haveaffald, grønt affald
  de: Grünschnitt, Grünabfall, Gartenabfälle, Grüngut
  en: garden waste, green waste
  es: restos de poda
  fi: puutarhajäte
  fr: déchets verts
  hu: zöldhulladék, kerti hulladék
  it: sfalci, rifiuti verdi
  lt: žaliosios atliekos
  lv: zaļie atkritumi
  nl: groenafval, tuinafval, snoeiafval
  pl: odpady zielone
  sv: trädgårdsavfall
  see: biowaste, compost, composting, compost bin
  broader: biowaste

industrial waste:
  de: Industrieabfälle
  en: industrial waste
  es: residuos industriales
  fr: déchets industriels
  it: rifiuti industriali
  nl: industrieel afval
  pl: odpady przemysłowe
  see: commercial waste
  see it: rifiuti speciali
  broader: waste

commercial waste:
  de: Gewerbeabfall
  en: commercial waste
  es: residuos comerciales
  fr: déchets professionnels
  it: rifiuti commerciali
  nl: bedrijfsafval
  pl: odpady z firm
  see: industrial waste
  broader: waste

underground container:
  de: Unterflurcontainer
  en: underground container
  es: contenedor soterrado
  fr: conteneur enterré
  it: cassonetto interrato
  nl: ondergrondse container, sorteerstraat, sorteerstraatje
  pl: pojemnik podziemny
  see: waste container, waste sorting
  broader: waste container

litter:
  de: Vermüllung, Littering
  en: litter, littering
  es: basura abandonada
  et: prügistamine, prügistamise
  fi: roskaaminen, roskaantuminen, roskaamisen, roskaantumisen
  fr: déchets sauvages
  hu: szemetelés
  it: rifiuti abbandonati
  lt: šiukšlinimas
  nl: zwerfvuil, zwerfafval
  pl: zaśmiecanie
  sv: nedskräpning
  see: illegal dumping, litter pick
  broader: waste

used batteries:
  da: gamle batterier
  de: Altbatterien
  en: used batteries
  es: pilas usadas
  fi: vanhat akut
  fr: piles usagées
  hu: használt elem
  it: pile esauste
  nl: lege batterijen
  pl: zużyte baterie
  sv: gamla batterier
  see: battery bank, electronic waste
  broader: waste

battery bank:
  de: Batteriesammelstelle
  en: battery bank, battery collection point
  es: contenedores de pilas
  fr: collecte des piles
  it: contenitori pile
  nl: batterijeninzameling
  pl: pojemniki na baterie
  sv: batteriholk
  see: used batteries
  broader: waste collection point

waste tyres:
  de: Altreifen
  en: waste tyres
  es: neumáticos usados
  fr: pneus usagés
  it: pneumatici fuori uso
  nl: afvalbanden
  pl: zużyte opony
  broader: waste

decibel:
  de: Dezibel
  el: ντεσιμπέλ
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
  see: decibel, noise
  broader: noise

noise zoning:
  de: Lärmschutzzone, Lärmschutzbereich, Lärmzone
  en: noise zoning
  es: zonificación acústica
  fr: classement sonore
  it: zonizzazione acustica, classificazione acustica, classi acustiche
  nl: geluidszone, geluidzone
  pl: strefa hałasu
  see: noise
  see es: zonas acústicamente saturadas

industrial noise:
  de: Industrielärm, Gewerbelärm
  en: industrial noise
  es: ruido industrial
  fr: bruit industriel
  it: rumore industriale
  nl: industrielawaai, geluid industrie, industriegeluid, geluidsbelastingskaart industrie
  pl: hałas przemysłowy
  see: noise
  broader: noise

vibration:
  de: Erschütterung, Vibration
  en: vibration
  es: vibración
  fr: vibration
  it: vibrazioni
  nl: trillingen
  pl: drgania, wibracje

nature park:
  bg: природен парк
  cs: přírodní park
  da: naturpark
  de: Naturpark
  en: nature park
  es: parque natural
  et: looduspark, looduspargi
  fr: parc naturel, parc naturel régional, parcs naturels
  hr: park prirode
  hu: natúrpark
  it: parco naturale, parco regionale, parchi regionali
  lt: regioninis parkas
  lv: dabas parks
  mt: park naturali
  nl: natuurpark, landschapspark
  pl: park krajobrazowy
  pt: parque natural, parques naturais
  ro: parc natural, parcuri naturale
  sl: regijski park
  see: protected area, national park, protected landscape, biosphere reserve
  broader: protected area

biosphere reserve:
  de: Biosphärenreservat
  en: biosphere reserve
  es: reserva de la biosfera
  fr: réserve de biosphère
  it: riserva della biosfera
  nl: biosfeerreservaat
  pl: rezerwat biosfery
  sv: biosfärområde
  see: protected area, national park, nature park, protected landscape
  broader: protected area

Natura 2000:
  bg: Натура 2000
  cs: Natura 2000
  da: Natura 2000
  de: Natura 2000
  el: Natura 2000
  en: Natura 2000
  es: Natura 2000
  et: Natura 2000
  fi: Natura 2000
  fr: Natura 2000
  ga: Natura 2000
  hr: Natura 2000
  hu: Natura 2000
  it: Natura 2000
  lt: Natura 2000
  lv: Natura 2000
  mt: Natura 2000
  nl: Natura 2000
  pl: Natura 2000
  pt: Rede Natura 2000, Natura 2000
  ro: Natura 2000, sit Natura 2000
  sk: Natura 2000
  sl: Natura 2000
  sv: Natura 2000
  see: protected area, special area of conservation, nature reserve
  broader: protected area

special area of conservation:
  de: FFH-Gebiet
  en: special area of conservation
  es: ?LIC, ZEC
  fr: ZSC
  it: ?SIC, ZSC
  nl: habitatrichtlijngebied
  pl: obszar siedliskowy
  see: Natura 2000
  broader: Natura 2000

bird sanctuary:
  de: Vogelschutzgebiet
  en: bird sanctuary
  es: ZEPA
  fr: réserve ornithologique, ZPS
  it: zona di protezione speciale, ZPS
  nl: vogelrichtlijngebied, vogelreservaat
  pl: ostoja ptaków
  see: protected area
  broader: protected area

marine protected area:
  de: Meeresschutzgebiet
  en: marine protected area
  es: reserva marina, área marina protegida
  fr: aire marine protégée
  it: area marina protetta
  nl: beschermd zeegebied, zeereservaat
  pl: morski obszar chroniony
  see: protected area
  broader: protected area

endangered species:
  bg: застрашени видове
  cs: ohrožené druhy
  da: truede arter
  de: bedrohte Arten, gefährdete Arten
  el: απειλούμενα είδη
  en: endangered species, threatened species, endangered animals
  es: especies amenazadas, peligro de extinción
  et: ohustatud liigid
  fi: uhanalaiset lajit
  fr: espèces menacées
  ga: speicis faoi bhagairt
  hr: ugrožene vrste
  hu: veszélyeztetett fajok
  it: specie minacciate, specie in pericolo
  lv: apdraudētas sugas
  mt: speċi mhedda
  nl: bedreigde soorten
  pl: gatunki zagrożone
  pt: espécies ameaçadas, espécies em extinção
  ro: specii amenințate, specii pe cale de dispariție
  sk: ohrozené druhy
  sl: ogrožene vrste
  sv: hotade arter
  see: species, red list, protected species, species occurrence, species protection
  broader: species

animal:
  bg: животни
  cs: zvířata, zvíře
  da: dyr
  de: Tier, Tiere
  el: ζώα
  en: animal, animals
  es: animal, animales
  et: loomad
  fi: eläimet, eläin
  fr: animal, animaux
  ga: ainmhithe, ainmhí
  hr: životinje
  hu: állatok, állat
  it: animale, animali
  lt: gyvūnai
  lv: dzīvnieki
  mt: annimali
  nl: dier, dieren
  pl: zwierzę, zwierzęta, zwierząt
  pt: animais, ?animal
  ro: animale
  sk: zvieratá, zviera
  sl: živali
  sv: djur
  see: wildlife, wild boar, roe deer, deer, moose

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
  en: birdwatching, bird watching
  es: observación de aves, avistamiento de aves
  et: linnuvaatlus
  fi: lintuharrastus
  fr: observation des oiseaux
  hu: madármegfigyelés
  it: birdwatching
  nl: vogels kijken
  pl: obserwacja ptaków
  pt: observação de aves
  ro: observarea păsărilor
  sv: fågelskådning
  see: birds, bird hide, ornithology, stork, breeding bird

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
  da: jagttegn
  de: Jagdschein
  el: άδεια κυνηγιού
  en: hunting licence
  es: licencia de caza
  fr: permis de chasser, permis de chasse
  it: licenza di caccia, tesserino venatorio
  nl: jachtakte, jachtverlof
  pl: pozwolenie na polowanie
  pt: carta de caçador
  ro: permis de vânătoare
  sv: jaktlicens
  see: hunting, angling, fishing licence, hunter, hunting ground
  broader: permit

fishing licence:
  bg: билет за риболов
  cs: rybářský lístek
  da: fisketegn
  de: Angelschein, Fischereischein
  el: άδεια αλιείας
  en: fishing licence, fishing permit
  es: licencia de pesca
  et: kalastuskaart, kalastuskaardi
  fi: kalastuslupa, kalastuskortti
  fr: carte de pêche, permis de pêche
  hr: ribolovna dozvola, ribička dozvola
  hu: horgászengedély
  it: licenza di pesca
  lt: žvejo mėgėjo bilietas, žvejo bilietas
  lv: makšķerēšanas karte
  nl: visvergunning, visverlof, vispas
  pl: karta wędkarska
  pt: licença de pesca
  ro: permis de pescuit
  sk: rybársky lístok
  sl: ribolovna dovolilnica, ribiška dovolilnica, ribiška karta
  sv: fiskekort
  see: angling, hunting, hunter, hunting ground, hunting licence
  broader: permit

game animals:
  de: Jagdwild, ?Wild
  en: game animals
  es: especies cinegéticas
  fr: gibier
  it: selvaggina
  nl: jachtwild
  pl: zwierzyna, zwierzęta łowne
  see: hunting
  broader: wildlife

grass:
  de: Gras, Gräser
  en: grass
  es: hierba
  fr: herbe
  it: erba
  nl: gras
  pl: trawa
  see: lawn
  broader: plant

shrub:
  da: buske
  de: Strauch, Sträucher
  en: shrub, bush, shrubs
  es: arbusto, arbustos
  fi: pensas, pensaan
  fr: arbuste, buisson
  hu: bokor, cserje
  it: arbusto, cespuglio
  nl: struik, heester, struiken
  pl: krzew, krzak
  pt: arbustos
  ro: arbuști
  sv: buskar
  see: plant, botany
  broader: plant

tree species:
  de: Baumart
  en: tree species
  es: especie arbórea
  fr: essence d'arbre
  it: specie arborea
  nl: boomsoort, boomsoorten
  pl: gatunek drzewa, gatunki drzew
  see: tree
  broader: tree

tree inventory:
  bg: кадастър на дърветата, регистър на дърветата
  cs: inventarizace stromů
  da: træregister
  de: Baumkataster, Baumbestand, Baumstandorte
  el: μητρώο δέντρων
  en: tree inventory, tree register
  es: inventario de arbolado
  et: puude register
  fi: puurekisteri
  fr: inventaire des arbres, patrimoine arboré
  hr: katastar stabala
  hu: fakataszter
  it: censimento alberi, censimento arboreo, patrimonio arboreo
  lt: medžių inventorizacija
  lv: koku inventarizācija
  nl: bomenbestand, bomeninventaris, bomenkaart
  pl: inwentaryzacja drzew
  pt: inventário arbóreo
  ro: registrul arborilor
  sk: inventarizácia stromov
  sl: kataster dreves
  sv: trädinventering
  see: tree, urban trees, tree planting, tree felling, street tree, pruning
  broader: tree

urban trees:
  bg: градски дървета
  da: træ i byen, bytræer
  de: Stadtbäume
  en: urban trees
  es: arbolado urbano
  fr: arbres urbains
  hr: stablo u gradu
  it: alberi urbani
  nl: stadsbomen
  pl: drzewa miejskie, drzewostan miejski
  pt: arvoredo urbano
  sv: stadsträd
  see: tree inventory, tree, tree planting, tree felling, street tree, pruning
  broader: tree

street tree:
  da: gadetræer
  de: Straßenbaum, Straßenbäume
  en: street tree, street trees
  es: arbolado viario
  fi: katupuut
  fr: arbres d'alignement
  it: alberature stradali, alberate
  nl: straatbomen, laanbomen
  pl: drzewa przyuliczne
  sv: gatuträd
  see: tree, urban trees, tree inventory, tree planting, tree felling, pruning, tree pit
  broader: urban trees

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
  nl: ontharding, ontharden
  pl: odbetonowanie
  see: soil sealing
  see nl: tegelwippen

deforestation:
  de: Entwaldung, Abholzung, Rodung
  en: deforestation
  es: deforestación
  fi: metsäkato, metsäkadon
  fr: déforestation, déboisement
  ga: dífhoraoisiú, dífhoraoisithe
  hr: krčenje šuma
  hu: erdőirtás
  it: deforestazione, disboscamento
  lv: atmežošana
  mt: deforestazzjoni
  nl: ontbossing
  pl: wylesianie
  pt: desflorestação, desmatamento
  ro: defrișare, defrișări, despădurire
  sk: odlesňovanie
  sl: krčenje gozdov
  sv: avskogning
  see: forest damage, bark beetle

bark beetle:
  bg: корояд
  cs: kůrovec, kůrovci
  da: barkbille
  de: Borkenkäfer
  el: φλοιοφάγα έντομα
  en: bark beetle
  es: escolítidos
  et: kooreürask
  fi: kirjanpainaja
  fr: scolyte
  hr: potkornjak, potkornjaci
  hu: szúbogár
  it: bostrico
  lt: žievėgraužis tipografas
  lv: mizgrauži
  nl: letterzetter, schorskever
  pl: kornik
  ro: gândaci de scoarță
  sk: lykožrút
  sl: lubadar
  sv: granbarkborre
  see: forest damage, deforestation
  broader: plant pests

ragweed:
  bg: амброзия
  de: Ambrosia
  en: ragweed
  es: ambrosía
  fr: ambroisie
  hr: ambrozija
  hu: parlagfű
  it: ambrosia
  nl: ambrosia
  pl: ambrozja
  ro: ambrozie
  sl: ambrozija
  see: weed control, weeds
  broader: plant

lynx:
  de: Luchs, Luchse
  en: lynx
  es: lince
  et: ilves
  fi: ilves
  fr: lynx
  hr: ris
  hu: hiúz
  it: lince
  lt: lūšis
  lv: lūsis
  nl: lynx
  pl: ryś
  pt: lince
  ro: râs
  sk: rys
  sl: ris
  sv: lodjur, lo
  see: wolf, brown bear, large carnivores
  broader: large carnivores

whale:
  bg: кит
  cs: velryba
  da: hval
  de: Wal, Wale
  el: φάλαινα
  en: whale
  es: ballena
  et: vaal
  fi: valas, valaat
  fr: baleine
  ga: míol mór, míolta móra
  hr: kit
  hu: bálna, bálnák
  it: balena
  lt: banginis
  lv: valis
  mt: baliena
  nl: walvis, walvissen
  pl: wieloryb
  pt: baleia
  ro: balenă
  sk: veľryba
  sl: kit
  see: marine mammals, dolphin, pinniped, porpoise
  broader: marine mammals

dolphin:
  bg: делфин
  cs: delfín
  da: delfin
  de: Delfin
  el: δελφίνι
  en: dolphin
  es: delfín
  fi: delfiini
  fr: dauphin
  ga: deilf, deilfeanna
  hr: dupin
  hu: delfin
  it: delfino
  lt: delfinas
  lv: delfīns
  mt: delfin, delfini
  nl: dolfijn
  pl: delfin
  pt: golfinho
  ro: delfin
  sk: delfín
  sl: delfin
  sv: delfin
  see: marine mammals, whale, pinniped, porpoise
  broader: marine mammals

harbour seal:
  de: Seehund
  en: harbour seal
  es: foca común
  fr: phoque veau-marin
  it: foca comune
  nl: gewone zeehond
  pl: foka pospolita
  see: marine mammals, pinniped
  broader: pinniped

pinniped:
  da: sæl
  de: Robbe
  el: φώκια
  en: pinniped, ?seals, seal
  es: foca
  et: hüljes, hülged
  fi: hylje, hylkeet
  fr: phoque
  ga: rón, rónta
  hu: fóka
  it: foca
  lt: ruonis
  lv: ronis
  nl: zeehond
  pl: foka
  pt: foca
  sv: säl
  see: harbour seal, marine mammals, dolphin, whale, porpoise
  broader: marine mammals

frog:
  bg: жаба
  cs: žáby
  da: frøer
  de: Frosch, Frösche
  el: βάτραχοι
  en: frog, frogs
  es: rana, ranas
  et: konnad
  fi: sammakot
  fr: grenouille, grenouilles
  ga: froganna, frog
  hr: žabe
  hu: békák
  it: rana, rane
  lt: varlės
  lv: ?vardes, ?varžu
  mt: żrinġijiet
  nl: kikker
  pl: żaba, żaby
  pt: rãs
  ro: broaște, broască
  sk: žaby
  sl: žabe
  sv: grodor
  see: amphibians, snake, reptiles, turtle, toad, lizard
  broader: amphibians

snake:
  bg: змии
  cs: hadi
  da: slange
  de: Schlange, Schlangen
  el: φίδια, φίδι
  en: snake, snakes
  es: serpiente, culebra, serpientes
  fi: käärme
  fr: serpent, serpents
  hr: zmije
  hu: kígyók
  it: serpente, serpenti
  lt: gyvatė, gyvačių
  lv: čūska
  mt: serp, sriep
  nl: ?slangen
  pl: wąż, węże, węży
  pt: cobras, cobra
  ro: șerpi, șarpe
  sk: had
  sl: kače
  sv: ormar
  see: reptiles, wildlife, species, frog, amphibians, turtle, lizard, toad
  see da: hugorm
  see de: Krötenwanderung
  see et: uss, rästik
  see fi: kyy
  see it: vipera
  see nl: paddentrek
  see ro: viperă
  see sv: huggorm
  broader: reptiles

lizard:
  de: Eidechse
  el: σαύρες
  en: lizard
  es: lagarto, lagartija
  fr: lézard
  ga: earc
  it: lucertola
  mt: gremxul
  nl: hagedis
  pl: jaszczurka
  see: reptiles, snake, amphibians, frog, turtle, toad
  broader: reptiles

turtle:
  bg: костенурка
  cs: želva
  de: Schildkröte
  en: turtle, tortoise
  es: tortuga, tortugas
  fr: tortue
  hr: kornjača
  hu: teknős
  it: tartaruga, tartarughe
  mt: fekruna, fkieren
  nl: schildpad
  pl: żółw
  pt: tartaruga
  sk: korytnačka, korytnačiek
  sl: želva
  see: reptiles, snake, marine mammals, amphibians, frog, toad, lizard
  broader: reptiles

rat:
  bg: плъхове
  cs: potkani
  da: rotter
  de: Ratte, Ratten
  en: rat, rats
  es: rata, ratas
  et: rotid
  fi: rotat, rotta
  fr: rat, rats
  ga: francaigh
  hr: štakori
  hu: patkány
  it: ratto, ratti
  lt: žiurkės
  lv: žurkas
  mt: firien
  nl: rat, ratten
  pl: szczur, szczury
  pt: ratazanas
  ro: șobolani
  sk: potkany
  sl: podgane
  sv: råttor
  see: pest control, rodent control, cockroach, bedbug, vermin, mice
  broader: vermin

cockroach:
  bg: хлебарки
  cs: švábi
  de: Kakerlake
  el: κατσαρίδες
  en: cockroach, cockroaches
  es: cucaracha, cucarachas
  et: prussakad
  fr: cafard, blatte, cafards
  hr: žohari
  it: scarafaggio, blatte, scarafaggi
  lt: tarakonai
  lv: prusaki
  mt: wirdien
  nl: kakkerlak, kakkerlakken
  pl: karaluch, karaluchy
  sk: šváby
  sl: ščurki
  see: pest control, rodent control, bedbug, rat, vermin, mice
  broader: vermin

wasp:
  bg: оси
  cs: vosy
  da: hvepse
  de: Wespe
  en: wasp, wasps
  es: avispa, avispas
  fi: ampiaiset
  fr: guêpe
  hr: ose
  hu: darázs
  it: vespa, vespe
  nl: wesp, wespen
  pl: osa, osy
  pt: vespas
  ro: viespi
  sk: osy
  sl: ose
  sv: getingar
  see: hornet, insects, butterfly, ants, beetle, pollinator
  broader: insects

bee:
  bg: пчели
  cs: včely
  da: bier
  de: Biene, Bienen
  el: μέλισσες
  en: bee, bees
  es: abeja, abejas
  et: mesilased, mesilane
  fi: mehiläiset, mehiläinen
  fr: abeille, abeilles
  ga: beacha, beach
  hr: pčele
  hu: méhek
  it: ?ape, ?api
  lt: bitės, bičių
  lv: bites
  mt: naħal, naħla
  nl: bijen
  pl: pszczoła, pszczół, pszczoły
  pt: abelhas
  ro: albine
  sk: včely
  sl: čebele
  sv: honungsbin, bin
  see: beekeeping, wild bee, beehive, honey, bee colony, apiary
  broader: insects

wild bee:
  de: Wildbiene, Wildbienen
  en: wild bee
  es: abejas silvestres
  fr: abeilles sauvages
  it: api selvatiche
  nl: wilde bijen
  pl: dzikie pszczoły
  see: bee
  broader: bee

pollinator:
  da: bestøvere
  de: Bestäuber
  en: pollinator, pollinators
  es: polinizador, polinizadores
  et: tolmeldajad
  fi: pölyttäjät
  fr: pollinisateur, pollinisateurs
  ga: pailneoirí
  hr: oprašivači
  hu: beporzók
  it: impollinatori
  lv: apputeksnētāji
  nl: bestuivers
  pl: zapylacze
  pt: polinizadores
  ro: polenizatori
  sk: opeľovače
  sl: opraševalci
  sv: pollinatörer
  see: bee, insects, butterfly, ants, wasp, beetle

beehive:
  bg: кошер
  da: bistade
  de: Bienenstock
  en: beehive, hives
  es: colmena
  fi: mehiläispesä
  fr: ruche
  ga: coirceog, coirceoige
  hr: košnice
  hu: kaptár
  it: alveare, arnia, alveari
  lt: avilys
  lv: strops
  nl: bijenkast
  pl: ule
  pt: colmeia
  ro: stup
  sl: panj
  sv: bikupa
  see: beekeeping, apiary, bee colony, bee, honey
  broader: beekeeping

bee colony:
  da: bifamilie
  de: Bienenvolk, Bienenvölker
  en: bee colony
  es: colonia de abejas
  fr: colonie d'abeilles
  it: colonia di api
  nl: bijenvolk
  pl: rodziny pszczele
  see: beehive, beekeeping, bee, honey, apiary
  broader: bee

apiary:
  de: Bienenstand
  en: apiary
  es: colmenar
  et: mesila
  fr: rucher, ruchers
  it: apiari
  nl: bijenstand
  pl: pasieka
  ro: stupină
  see: beehive, beekeeping, bee, honey, bee colony
  broader: beekeeping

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
  broader: birds

crane bird:
  de: Kranich
  en: common crane
  es: grulla
  fr: grue cendrée
  it: gru cenerina
  nl: kraanvogel
  pl: ?żuraw
  broader: birds

sheep:
  bg: овце
  cs: ovce
  da: ?får, fårehold
  de: Schaf, Schafe, Schafhaltung
  el: πρόβατα
  en: sheep
  es: oveja, ovino, ovejas
  et: lambad, lammas, lambakasvatus
  fi: lampaat, lammas
  fr: mouton, ovin, brebis, ovins, moutons
  ga: caoirigh
  hr: ovce
  hu: juh, birka, birkák, juhászat
  it: pecora, ovini, pecore
  lt: avys
  lv: aitas, aitkopība
  mt: nagħaġ, nagħġa
  nl: schaap, schapen
  pl: owca, owce, owiec
  pt: ovinos, ovelhas
  ro: ovine, oi, oaie
  sk: ovce
  sl: ovce, ovčereja
  sv: ?får, fårskötsel
  see: sheep and goats, goat, lamb
  broader: sheep and goats

goat:
  bg: кози
  cs: kozy
  da: geder
  de: Ziege, Ziegen
  el: αίγες, κατσίκες
  en: goat, goats
  es: cabra, caprino, cabras
  et: kitsed, kits
  fi: vuohet, vuohi
  fr: chèvre, caprin, caprins, chèvres
  ga: gabhair, gabhar
  hr: koze
  hu: kecske, kecskék
  it: capra, caprini, capre
  lt: ožkos
  lv: ?kazas
  mt: mogħoż, mogħża
  nl: geit, geiten
  pl: koza, kóz, kozy
  pt: caprinos, cabras
  ro: caprine, capre
  sk: kozy
  sl: koze
  sv: getter, get
  see: sheep and goats, sheep, lamb
  broader: sheep and goats

dairy cow:
  da: malkekøer
  de: Milchkuh, Milchkühe, Milchvieh
  en: dairy cow
  es: vaca lechera
  fr: vache laitière
  it: vacche da latte
  nl: melkkoeien, melkvee
  pl: krowy mleczne
  sv: mjölkkor
  see: cattle, dairy farm, calf, beef, bull, milk
  broader: cattle

dairy farm:
  de: Milchbauern, Milchviehbetrieb
  en: dairy farm
  es: explotación lechera
  fr: exploitation laitière
  hu: tehenészet
  it: allevamento da latte
  lv: piena lopkopība
  nl: melkveebedrijf
  pl: gospodarstwo mleczne
  see: dairy cow, cattle
  broader: farm

calf:
  bg: телета
  cs: tele, telata
  da: kalve
  de: Kalb, Kälber
  el: μοσχάρι
  en: calf, calves
  es: ternero, terneros
  fi: vasikka
  fr: veau
  hr: tele
  hu: borjú
  it: vitello
  nl: kalf, kalveren
  pl: cielę, cielęta
  pt: vitelo
  ro: vițel
  sk: teľa
  sl: tele
  sv: kalvar
  see: cattle, dairy cow, beef, bull
  broader: cattle

chicken:
  bg: кокошки, пилета
  cs: slepice, kuřata, kuře
  da: høns, kylling
  de: Huhn, Hühner, Hähnchen
  el: κοτόπουλα, κότες
  en: chicken, hen, hens
  es: pollo, gallina, pollos, gallinas
  et: kanad
  fi: kanat
  fr: poulet, poule, poulets
  ga: sicíní, sicín, cearc, cearca
  hr: kokoši, pilići
  hu: csirke, tyúk
  it: pollo, galline, polli
  lt: vištos
  lv: vistas
  mt: tiġieġ
  nl: kip, kippen
  pl: kura, kurczak, kury, kurczaki
  pt: frangos, galinhas
  ro: găini, ?pui
  sk: sliepky, kurčatá
  sl: kokoši, piščanci
  sv: höns, kyckling
  see: poultry, laying hens, broiler, egg
  broader: poultry

laying hens:
  de: Legehennen
  en: laying hens
  es: gallinas ponedoras
  fr: poules pondeuses
  it: galline ovaiole
  nl: leghennen, legkippen
  pl: kury nioski
  see: chicken
  broader: chicken

broiler:
  de: Masthähnchen
  en: broiler
  es: pollos de engorde
  fi: broileri
  fr: poulets de chair
  it: polli da carne
  nl: vleeskuikens
  pl: brojlery
  see: chicken
  broader: chicken

turkey bird:
  de: Pute, Truthahn
  en: turkeys
  es: pavo
  fr: dinde
  hu: pulyka
  it: tacchino
  nl: kalkoen
  pl: indyk
  ro: curcan
  see: poultry
  broader: poultry

egg:
  bg: яйца
  cs: vejce, vajíčka
  da: æg
  de: Eier, ?Ei
  el: αυγά
  en: egg, eggs
  es: huevo, huevos
  et: munad
  fi: kananmunat, muna
  fr: œuf, oeuf, œufs, oeufs
  ga: uibheacha, ubh
  hr: jaja
  hu: tojás
  it: uovo, uova
  lt: kiaušiniai
  lv: olas
  mt: bajd
  nl: eieren, ?ei
  pl: jaja, jajka
  pt: ovos, ovo
  ro: ouă
  sk: vajcia, vajíčka
  sl: jajca
  sv: ägg
  see: poultry, chicken
  broader: food

wool:
  da: uld
  de: Wolle
  en: wool
  es: lana
  fi: villa
  fr: laine
  ga: olann
  hu: gyapjú
  it: lana
  nl: wol
  pl: wełna
  pt: ?lã
  sv: ull
  see: textile, fibre crops, textile industry, dressmaker

bird flu:
  bg: птичи грип
  cs: ptačí chřipka
  da: fugleinfluenza
  de: Vogelgrippe, Geflügelpest
  el: γρίπη των πτηνών
  en: bird flu, avian influenza
  es: gripe aviar
  et: linnugripp
  fi: lintuinfluenssa
  fr: grippe aviaire, influenza aviaire
  ga: fliú éanúil
  hr: ptičja gripa
  hu: madárinfluenza
  it: influenza aviaria
  lt: paukščių gripas
  lv: putnu gripa
  mt: influwenza tat-tjur
  nl: vogelgriep
  pl: ptasia grypa, grypa ptaków
  pt: gripe aviária
  ro: gripă aviară
  sk: vtáčia chrípka
  sl: ptičja gripa
  sv: fågelinfluensa
  see: animal disease, African swine fever, rabies, foot-and-mouth disease, swine fever, bluetongue
  broader: animal disease

swine fever:
  da: svinepest
  de: Schweinepest
  el: πανώλη των χοίρων
  en: swine fever
  es: peste porcina
  et: seakatk
  fi: sikarutto
  fr: peste porcine
  hu: sertéspestis
  it: peste suina
  nl: varkenspest
  pl: pomór świń
  ro: pestă porcină
  sv: svinpest
  see: animal disease, African swine fever, bird flu, rabies, foot-and-mouth disease, bluetongue
  broader: animal disease

African swine fever:
  bg: африканска чума по свинете
  cs: africký mor prasat
  da: afrikansk svinepest
  de: Afrikanische Schweinepest
  en: African swine fever
  es: peste porcina africana
  et: sigade Aafrika katk
  fi: afrikkalainen sikarutto
  fr: peste porcine africaine
  hr: afrička svinjska kuga
  hu: afrikai sertéspestis
  it: peste suina africana
  lt: afrikinis kiaulių maras
  lv: Āfrikas cūku mēris
  nl: Afrikaanse varkenspest
  pl: ASF, afrykański pomór świń
  pt: peste suína africana
  ro: pesta porcină africană
  sk: africký mor ošípaných
  sl: afriška prašičja kuga
  sv: afrikansk svinpest
  see: swine fever, animal disease, bird flu, rabies, foot-and-mouth disease, bluetongue
  broader: swine fever

grazing:
  bg: паша
  de: Beweidung
  en: grazing
  es: pastoreo
  fr: pâturage
  hr: ispaša
  it: pascolamento
  nl: begrazing, beweiding
  pl: wypas
  sl: paša
  see: pasture, meadow, grassland, hay

manure:
  bg: оборски тор
  cs: hnůj
  da: husdyrgødning, møg
  de: Wirtschaftsdünger, ?Mist
  el: κοπριά
  en: manure
  es: estiércol
  et: sõnnik
  fi: lanta
  fr: fumier
  ga: aoileach
  hr: stajski gnoj
  it: letame, effluenti zootecnici, effluenti di allevamento, reflui zootecnici
  lt: mėšlas
  lv: kūtsmēsli
  mt: demel
  nl: mest
  pl: obornik
  pt: estrume
  ro: gunoi de grajd
  sk: maštaľný hnoj, hnoj
  sl: gnoj
  sv: stallgödsel
  see: fertiliser, slurry, manure spreading
  broader: fertiliser

slurry:
  cs: kejda
  da: gylle
  de: Gülle
  en: slurry
  es: purines
  et: läga
  fi: lietelanta
  fr: lisier
  ga: sciodar
  it: liquami
  lt: srutos
  nl: drijfmest
  pl: gnojowica
  pt: chorume
  sl: gnojevka
  see: manure, fertiliser
  broader: manure

manure spreading:
  de: Gülleausbringung
  en: manure spreading
  es: aplicación de purines
  fr: épandage
  it: spandimento
  nl: mest uitrijden
  pl: nawożenie obornikiem
  see: manure

straw:
  bg: слама
  cs: sláma
  da: halm
  de: Stroh
  el: άχυρο
  en: straw
  es: paja
  et: põhk, põhu
  fi: olki, oljen
  fr: paille
  ga: tuí
  hr: slama
  hu: szalma
  it: paglia
  lt: šiaudai
  lv: salmi
  mt: tiben
  nl: stro
  pl: słoma
  pt: palha
  ro: paie
  sk: slama
  sl: slama
  sv: halm
  see: biomass, bioeconomy
  broader: biomass

silage:
  de: Silage
  en: silage
  es: ensilado
  et: silo
  fr: ensilage
  ga: sadhlas, sadhlais
  hr: silaža
  it: insilato
  nl: kuilvoer
  pl: kiszonka
  pt: silagem
  ro: siloz furajer
  see: animal feed, hay, pet food
  broader: animal feed

sowing:
  bg: сеитба
  cs: setí
  de: Aussaat, säen
  en: sowing
  es: siembra, sembrar
  et: külv
  fi: kylvää
  fr: semis
  hr: sijanje
  hu: vetés, vetni
  it: semina
  lt: sėja
  lv: sēja
  nl: zaaien, inzaai
  pl: siew, zasiewy
  pt: semear, sementeira
  ro: semănat
  sl: sejanje
  see: seed, crop, crop rotation, plant variety, seedling, plant breeding

horticulture:
  de: Gartenbau
  en: horticulture
  es: horticultura
  fr: horticulture
  it: orticoltura
  nl: tuinbouw
  pl: ogrodnictwo
  see: flowers, ornamental plants
  broader: agriculture

winery:
  bg: винарна
  da: vingård
  de: Weingut, Kellerei
  el: οινοποιείο, οινοποιία
  en: winery
  es: bodega
  fi: viinitila
  fr: domaine viticole
  hr: vinarija
  hu: borászat
  it: azienda vinicola, cantina
  lt: vyninė
  lv: vīna darītava
  nl: wijnmakerij, wijndomein
  pl: winiarnia
  pt: adega
  see: wine, viticulture, vineyard, grape, winemaker, wine shop
  broader: winemaker

grape:
  bg: грозде
  cs: hrozny
  de: Weintraube, Traube
  en: grape, grapes
  es: uva
  et: viinamari
  fr: raisin
  hr: grožđe
  hu: szőlő
  it: uva, uve
  lt: vynuogės
  lv: vīnogas
  mt: għeneb, għenba
  nl: druif, druiven
  pl: winogrona
  pt: uva, uvas
  ro: struguri
  sk: hrozno
  sl: grozdje
  see: wine, viticulture, vineyard, winery, winemaker, wine shop
  broader: fruit

brewery:
  bg: пивоварна
  cs: pivovar
  da: bryggeri
  de: Brauerei
  el: ζυθοποιία
  en: brewery
  es: cervecera, fábrica de cerveza
  et: õlletehas, pruulikoda
  fi: panimo
  fr: ?brasserie
  ga: grúdlann, grúdlainne
  hr: pivovara
  hu: sörfőzde, sörgyár
  it: birrificio, birrifici
  lt: alaus darykla, darykla
  lv: alus darītava
  mt: birrerija
  nl: brouwerij
  pl: browar
  ro: fabrică de bere, berărie
  sk: pivovar
  sl: pivovarna
  sv: bryggeri, ölbryggeri
  see: beer, hops

hops:
  bg: хмел
  cs: chmel
  da: humle
  de: Hopfen
  el: λυκίσκος
  en: hops
  es: lúpulo
  et: humal, humala
  fi: humala
  fr: houblon
  hr: hmelj
  hu: komló
  it: luppolo
  lt: apyniai
  lv: apiņi
  nl: ?hop
  pl: chmiel
  pt: lúpulo
  ro: hamei
  sk: chmeľ
  sl: hmelj
  sv: humle
  see: beer, brewery
  broader: crop

olive oil:
  bg: зехтин, маслиново масло
  cs: olivový olej
  da: olivenolie
  de: Olivenöl
  el: ελαιόλαδο
  en: olive oil
  es: aceite de oliva
  et: oliiviõli
  fi: oliiviöljy
  fr: huile d'olive
  ga: ola olóige
  hr: maslinovo ulje
  hu: olívaolaj
  it: olio d'oliva, olio di oliva
  lt: alyvuogių aliejus
  lv: olīveļļa
  mt: żejt taż-żebbuġa
  nl: olijfolie
  pl: oliwa, oliwa z oliwek
  pt: azeite
  ro: ulei de măsline
  sk: olivový olej
  sl: oljčno olje
  sv: olivolja
  see: olive, olive grove, olive mill, oil mill
  broader: edible oil

wheat:
  bg: пшеница, жито
  cs: pšenice
  da: hvede
  de: Weizen
  el: σιτάρι
  en: wheat
  es: trigo
  et: nisu
  fi: vehnä
  fr: blé, froment
  ga: cruithneacht, cruithneachta
  hr: pšenica
  hu: búza
  it: frumento, grano
  lt: kviečiai, kvietys
  lv: kvieši
  mt: qamħ
  nl: tarwe
  pl: pszenica
  pt: trigo
  ro: grâu
  sk: pšenica
  sl: pšenica
  sv: vete
  see: cereals, barley, maize, rye, oats
  broader: cereals

barley:
  bg: ечемик
  cs: ječmen
  da: byg
  de: Gerste
  el: κριθάρι
  en: barley
  es: cebada
  et: oder
  fi: ohra
  fr: orge
  ga: eorna
  hr: ječam
  hu: árpa
  it: orzo
  lt: miežiai
  lv: mieži
  mt: xgħir
  nl: gerst
  pl: jęczmień
  pt: cevada
  ro: orz
  sk: jačmeň
  sl: ječmen
  see: cereals, wheat, maize, rye, oats
  broader: cereals

rye:
  bg: ръж
  cs: žito
  da: rug
  de: Roggen
  en: rye
  es: centeno
  et: rukis
  fi: ruis, rukiin
  fr: seigle
  hr: raž
  hu: rozs
  it: segale
  lt: rugiai
  lv: rudzi
  nl: rogge
  pl: żyto
  pt: centeio
  ro: secară
  sk: raž
  sl: rž
  see: cereals, wheat, barley, maize, oats
  broader: cereals

oats:
  cs: oves
  da: havre
  de: Hafer
  en: oats
  es: avena
  et: kaer
  fi: kaura
  fr: avoine
  ga: coirce
  hr: zob
  hu: zab
  it: avena
  lv: auzas
  nl: haver
  pl: owies, owsa
  pt: aveia
  ro: ovăz
  sl: oves
  sv: havre
  see: cereals, wheat, barley, maize, rye
  broader: cereals

maize:
  bg: царевица
  cs: kukuřice
  da: majs
  de: Mais
  el: καλαμπόκι
  en: maize, corn
  es: maíz
  et: ?mais
  fr: maïs
  hr: kukuruz
  hu: kukorica
  it: mais, granturco
  lt: kukurūzai
  lv: kukurūza
  mt: qamħirrum
  nl: maïs
  pl: kukurydza
  pt: milho
  ro: porumb
  sk: kukurica
  sl: koruza
  see: cereals, wheat, barley, rye, oats
  broader: cereals

sunflower:
  bg: слънчоглед
  cs: slunečnice
  da: solsikke
  de: Sonnenblume, Sonnenblumen
  el: ηλίανθος
  en: sunflower
  es: girasol
  et: päevalill
  fr: tournesol
  hr: suncokret
  hu: napraforgó
  it: girasole
  lt: saulėgrąžos
  lv: saulespuķes
  mt: ġirasol
  nl: zonnebloem
  pl: słonecznik
  pt: girassol
  ro: floarea-soarelui
  sk: slnečnica
  sl: sončnice
  sv: solros
  see: oilseeds, rapeseed, soybean
  broader: oilseeds

soybean:
  bg: соя
  cs: sója
  da: soja, sojabønner
  de: Soja, Sojabohne, Sojabohnen
  el: σόγια
  en: soybean, soya
  es: soja
  et: soja
  fi: soija, soijapavut
  fr: soja
  ga: soighe
  hr: soja
  hu: szója, szóják
  it: soia
  lt: soja
  lv: soja
  mt: sojja
  nl: soja, sojabonen
  pl: soja
  pt: soja
  ro: soia
  sk: sója
  sl: soja
  sv: soja
  see: oilseeds, sunflower, rapeseed
  broader: oilseeds

sugar beet:
  bg: захарно цвекло
  cs: cukrová řepa
  da: sukkerroer
  de: Zuckerrübe
  el: ζαχαρότευτλα, τεύτλα
  en: sugar beet
  es: remolacha azucarera, remolacha
  et: suhkrupeet, suhkrupeedi
  fi: sokerijuurikas, sokerijuurikkaan
  fr: betterave sucrière, betterave
  ga: biatas siúcra
  hr: šećerna repa
  hu: cukorrépa
  it: barbabietola da zucchero, barbabietole
  lt: cukriniai runkeliai
  lv: cukurbietes, cukurbiešu
  nl: suikerbiet
  pl: burak cukrowy
  pt: beterraba sacarina, beterraba
  ro: sfeclă de zahăr, sfeclă
  sk: cukrová repa
  sl: sladkorna pesa
  sv: sockerbetor
  see: sugar
  broader: crop

flax:
  bg: лен
  cs: len
  da: hør
  de: Flachs
  el: λινάρι
  en: flax
  es: lino
  et: lina
  fi: pellava
  fr: lin, lin textile
  ga: líon planda
  hu: len
  it: lino
  lt: linai
  lv: lini
  mt: kittien
  nl: vlas
  pl: ?len, lnu
  pt: linho
  ro: in textil
  sk: ľan
  sl: lan
  sv: lin
  see: fibre crops, hemp, cotton
  broader: fibre crops

hemp:
  bg: коноп за влакно
  cs: technické konopí, konopí seté
  da: industrihamp, hamp
  de: Hanf, Nutzhanf
  el: βιομηχανική κάνναβη
  en: hemp
  es: cáñamo, cáñamo industrial
  et: kiukanep
  fi: kuituhamppu, hamppu
  fr: chanvre
  ga: cnáib
  hr: industrijska konoplja
  hu: ipari kender, kender
  it: canapa, canapa industriale
  lt: pluoštinės kanapės
  lv: rūpnieciskās kaņepes
  mt: qanneb industrijali
  nl: hennep, vezelhennep
  pl: konopie, konopie włókniste
  pt: cânhamo
  ro: cânepă industrială, cânepă
  sk: technické konope, konope siate
  sl: industrijska konoplja, konoplja za vlakna
  sv: industrihampa, hampa
  see: fibre crops, flax, cotton
  broader: fibre crops

cotton:
  bg: памук
  cs: bavlna
  da: bomuld
  de: Baumwolle
  el: βαμβάκι
  en: cotton
  es: algodón
  et: puuvill
  fi: puuvilla
  fr: coton
  ga: cadás
  hr: pamuk
  hu: gyapot
  it: cotone
  lt: medvilnė
  lv: kokvilna
  mt: qoton
  nl: katoen
  pl: bawełna, bawełen
  pt: algodão
  ro: bumbac
  sk: bavlna
  sl: bombaž
  sv: bomull
  see: fibre crops, hemp, flax
  broader: fibre crops

beans:
  bg: фасул, боб
  cs: fazole
  da: bønner
  de: Bohnen
  el: φασόλια
  en: beans
  es: judías, alubias, frijoles
  et: oad, uba
  fi: papu, pavut
  fr: haricots, haricots secs
  ga: pónairí
  hr: grah
  hu: bab
  it: fagioli
  lt: pupos, pupelės
  lv: pupas
  mt: fażola
  nl: bonen
  pl: fasola
  pt: feijão, feijões
  ro: fasole
  sk: fazuľa
  sl: fižol
  sv: bönor
  see: legumes, lentils, peas, chickpeas
  broader: legumes

peas:
  bg: грах
  cs: hrách
  da: ærter
  de: Erbsen
  en: peas
  es: guisantes
  et: herned
  fi: herne
  fr: pois, petits pois
  ga: piseanna, pis
  hr: grašak
  hu: borsó
  it: piselli
  lt: žirniai
  lv: zirņi
  mt: piżelli
  nl: erwten
  pl: groch, groszek
  pt: ervilhas
  ro: mazăre
  sk: hrach
  sl: grah
  sv: ärtor
  see: legumes, beans, lentils, chickpeas
  broader: legumes

lentils:
  bg: леща
  cs: čočka, čoček
  de: ?Linsen
  el: φακές
  en: lentils
  es: lentejas
  fi: linssit
  fr: lentilles
  hr: leća
  hu: lencse
  it: lenticchie
  mt: għads
  nl: linzen
  pl: soczewica
  pt: lentilhas
  ro: linte
  sk: šošovica
  sl: leča
  sv: linser
  see: legumes, beans, peas, chickpeas
  broader: legumes

chickpeas:
  da: kikærter
  de: Kichererbsen
  el: ρεβίθια
  en: chickpeas
  es: garbanzos
  fr: pois chiches
  hu: csicseriborsó
  it: ceci
  mt: ċiċri
  nl: kikkererwten
  pl: ciecierzyca
  pt: grão de bico
  ro: năut
  sv: kikärtor
  see: legumes, beans, lentils, peas
  broader: legumes

tomato:
  bg: домати
  cs: rajčata, rajče
  da: tomater
  de: Tomate, Tomaten
  el: ντομάτες, ντομάτα
  en: tomato, tomatoes
  es: tomate, tomates
  et: tomatid, tomat
  fi: tomaatti
  fr: tomate, tomates
  ga: trátaí, tráta
  hr: rajčice, paradajz
  hu: paradicsom
  it: pomodoro, pomodori
  lt: pomidorai
  lv: tomāti
  mt: tadam
  nl: tomaat, tomaten
  pl: pomidor, pomidory
  pt: tomate
  ro: roșii, tomate
  sk: paradajky
  sl: paradižnik
  sv: tomater
  see: vegetables, cucumber, carrot, onion, lettuce
  broader: vegetables

carrot:
  bg: моркови
  cs: mrkev, mrkve
  da: gulerødder
  de: Karotte, Möhre, Karotten
  en: carrot, carrots
  es: zanahoria
  fi: porkkana
  fr: carotte, carottes
  ga: cairéid
  hr: mrkva
  it: carota
  nl: wortelen, peen
  pl: marchew, marchwi
  pt: cenoura
  ro: morcovi
  sk: mrkva
  sl: korenje
  sv: morötter
  see: vegetables, tomato, cucumber, onion, lettuce
  broader: vegetables

lettuce:
  da: salat
  de: Kopfsalat, Salat
  en: lettuce
  es: lechuga
  fi: salaatti
  fr: laitue
  it: lattuga
  nl: sla
  pl: sałata
  pt: alface
  sl: solata
  sv: sallad
  see: vegetables, tomato, cucumber, carrot, onion
  broader: vegetables

garlic:
  de: Knoblauch
  en: garlic
  es: ajo
  fr: ail
  it: aglio
  nl: knoflook
  pl: czosnek
  broader: vegetables

bell pepper:
  de: Paprika
  en: bell pepper
  es: pimiento
  fr: poivron
  hu: paprika
  it: peperone
  nl: paprika
  pl: papryka
  ro: ardei
  see: vegetables
  broader: vegetables

apple:
  bg: ябълки
  cs: jablka
  da: æbler
  de: Apfel, Äpfel
  el: μήλα
  en: apple, apples
  es: manzana, manzanas
  et: õunad
  fi: omenat, omena
  fr: pomme, pommes
  ga: úlla, úll
  hr: jabuke
  hu: alma
  it: mela, mele
  lt: obuoliai
  lv: āboli
  mt: tuffieħ
  nl: appel, appels
  pl: jabłko, jabłek, jabłka
  pt: maçãs
  ro: măr, mere
  sk: jablká
  sl: jabolka
  sv: äpplen
  see: fruit, orchard, pear, plum, fruit tree, cherry
  see pl: jabłoń
  broader: fruit

pear:
  bg: круши
  cs: hrušky
  da: pærer
  de: Birne, Birnen
  en: pear, pears
  es: pera, peras
  fi: päärynä
  fr: poire, poires
  ga: piorraí
  hr: kruške
  hu: körte
  it: pera, pere
  lt: kriaušės
  lv: bumbieri
  mt: lanġas
  nl: peer, peren
  pl: gruszka, grusza, ?gruszki
  pt: pera
  ro: pere
  sk: hrušky
  sl: hruške
  sv: päron
  see: fruit, orchard, apple, plum, fruit tree, cherry
  broader: fruit

cherry:
  da: kirsebær
  de: Kirsche, Kirschen
  en: cherry, cherries
  es: cereza
  fr: cerise
  hu: cseresznye
  it: ciliegia, ciliegie
  nl: kers, kersen
  pl: wiśnia, czereśnia
  sv: körsbär
  see: fruit, orchard, apple, pear, plum, fruit tree
  broader: fruit

peach:
  de: Pfirsich
  el: ροδάκινα
  en: peach, peaches
  es: melocotón
  fr: ?pêches
  it: ?pesche, ?pesco
  nl: perzik
  pl: brzoskwinia
  see: fruit
  broader: fruit

strawberry:
  bg: ягоди
  cs: jahody
  da: jordbær
  de: Erdbeere, Erdbeeren
  el: φράουλες
  en: strawberry, strawberries
  es: fresa, fresas
  et: maasikad
  fi: mansikka
  fr: fraise, fraises
  ga: sútha talún, sú talún
  hr: jagode
  hu: eper, szamóca
  it: fragola, fragole
  lt: braškės
  lv: zemenes
  mt: frawli
  nl: aardbei, aardbeien
  pl: truskawka, truskawek, truskawki
  pt: morangos
  ro: căpșuni
  sk: jahody
  sl: jagode
  sv: jordgubbar
  see: berries, raspberry, blueberry, blackberry
  broader: berries

raspberry:
  bg: малини
  cs: maliny
  da: hindbær
  de: Himbeere, Himbeeren
  en: raspberry, raspberries
  es: frambuesa, frambuesas
  fi: vadelma
  fr: framboise, framboises
  hr: maline
  hu: málna, málnák
  it: lampone, lamponi
  nl: framboos, frambozen
  pl: malina, maliny
  pt: framboesas
  ro: zmeură
  sk: maliny
  sl: maline
  sv: hallon
  see: berries, strawberry, blueberry, blackberry
  broader: berries

blueberry:
  bg: боровинки
  cs: borůvky
  da: blåbær
  de: Heidelbeere, Blaubeere, Heidelbeeren
  en: blueberry, blueberries
  es: arándano, arándanos
  et: mustikad
  fi: mustikka
  fr: myrtille, myrtilles
  hr: borovnice
  hu: áfonya
  it: mirtillo, mirtilli
  lt: mėlynės, šilauogės
  lv: mellenes
  nl: blauwe bes, bosbes, blauwe bessen
  pl: borówka, borówki
  pt: mirtilos
  ro: afine
  sk: čučoriedky
  sl: borovnice
  sv: blåbär
  see: berries, strawberry, raspberry, blackberry
  broader: berries

oranges:
  bg: портокали
  cs: pomeranče
  da: appelsiner
  de: Orangen, Apfelsine
  el: πορτοκάλια
  en: oranges
  es: naranja, naranjas
  et: apelsinid
  fi: appelsiini
  fr: ?orange, oranges
  ga: oráistí, oráiste
  hr: naranče
  hu: narancs
  it: arancia, arance
  lt: apelsinai
  lv: apelsīni
  mt: larinġ
  nl: sinaasappel, sinaasappelen
  pl: pomarańcza, pomarańcze
  pt: laranjas
  ro: portocale
  sk: pomaranče
  sl: pomaranče
  sv: apelsiner
  see: citrus fruit, lemon, mandarin orange
  broader: citrus fruit

lemon:
  bg: лимони
  cs: citron
  da: citroner
  de: Zitrone, Zitronen
  el: λεμόνια
  en: lemon, lemons
  es: limón, limones
  et: sidrun
  fi: sitruuna
  fr: citron, citrons
  ga: líomóid
  hr: limun
  hu: citrom, citromok
  it: limone, limoni
  lt: citrina
  lv: citrons
  mt: lumi, lumija
  nl: citroen, citroenen
  pl: cytryna
  pt: limões, limão
  ro: lămâi, lămâie
  sk: citrón
  sl: limona
  sv: citroner
  see: citrus fruit, oranges, mandarin orange
  broader: citrus fruit

almond:
  bg: бадеми
  cs: mandle
  da: mandler
  de: Mandel, Mandeln
  el: αμύγδαλα
  en: almond, almonds
  es: almendra, almendro, almendras
  et: mandlid
  fi: mantelit
  fr: amande, amandes
  ga: almóinní
  hr: bademi
  hu: mandula
  it: mandorla, mandorle
  lt: migdolai
  lv: mandeles
  mt: lewż
  nl: amandel, amandelen
  pl: migdał, migdały
  pt: amêndoas
  ro: migdale
  sk: mandle
  sl: mandlji
  sv: mandlar
  see: nuts, walnut, hazelnut, peanut, chestnut, pistachio
  broader: nuts

hazelnut:
  bg: лешници
  da: hasselnødder
  de: Haselnuss, Haselnüsse
  en: hazelnut, hazelnuts
  es: avellana, avellanas
  fr: noisette, noisettes
  hr: lješnjaci
  hu: mogyoró
  it: nocciola, nocciole
  nl: hazelnoot, hazelnoten
  pl: orzech laskowy
  pt: avelãs
  ro: alune
  sl: lešniki
  sv: hasselnötter
  see: nuts, walnut, almond, peanut, chestnut, pistachio
  broader: nuts

walnut:
  bg: орехи
  cs: vlašské ořechy
  da: valnødder
  de: Walnuss, Walnüsse
  el: καρύδια
  en: walnut, walnuts
  es: nuez, nogal, nueces
  fi: saksanpähkinä
  fr: noix
  hr: orasi, orah
  hu: dió
  it: noce, noci
  nl: walnoot, walnoten
  pl: orzech włoski, orzechy włoskie
  pt: nozes
  sk: vlašské orechy
  sl: orehi
  sv: valnötter
  see: nuts, almond, hazelnut, peanut, chestnut, pistachio
  broader: nuts

chestnut:
  de: Kastanie
  en: chestnut, chestnuts
  es: castaña, castaño
  fr: châtaigne, châtaignier
  it: castagna, castagno, castagne
  nl: kastanje
  pl: kasztan
  pt: castanhas
  see: nuts, walnut, almond, hazelnut, peanut, pistachio

truffle:
  de: Trüffel
  en: truffle, truffles
  es: trufa
  fr: truffe
  it: tartufo, tartufi
  nl: truffel
  pl: trufla
  pt: trufas
  ro: trufe
  see: mushrooms, mushroom picking
  broader: mushrooms

honey:
  bg: ?мед, пчелен мед
  cs: včelí med
  da: honning
  de: Honig
  el: μέλι
  en: honey
  es: miel
  et: mesi
  fi: hunaja
  fr: miel
  ga: mil
  hr: pčelinji med, ?med
  hu: méz
  it: miele
  lt: medus
  lv: medus
  mt: għasel
  nl: honing
  pl: miód, miodu
  pt: mel
  ro: miere
  sk: včelí med
  sl: čebelji med, ?med
  sv: honung
  see: beekeeping, bee, beehive, bee colony, apiary
  broader: food

cheese:
  bg: сирене
  cs: sýr
  da: ost
  de: Käse
  el: τυρί
  en: cheese
  es: queso
  et: juust
  fi: juusto
  fr: fromage
  ga: cáis
  hr: sir
  hu: sajt
  it: formaggio, formaggi
  lt: sūris
  lv: siers
  mt: ġobon, ġobna
  nl: kaas
  pl: ?ser, sery
  pt: queijo
  ro: brânză, brânzeturi
  sk: syr
  sl: sir
  sv: ost
  see: milk, dairy products, dairy plant, yoghurt, butter, cheese dairy
  broader: dairy products

butter:
  cs: ?máslo
  da: smør
  de: Butter
  en: butter
  es: mantequilla
  fi: voi
  fr: beurre
  ga: im
  hr: ?maslac
  hu: vaj
  it: burro
  mt: butir
  nl: boter
  pl: masło
  pt: manteiga
  ro: ?unt
  sk: ?maslo
  sl: ?maslo
  sv: smör
  see: milk, dairy products, cheese, dairy plant, yoghurt, cheese dairy
  broader: dairy products

yoghurt:
  cs: jogurt
  da: yoghurt
  de: Joghurt
  el: γιαούρτι
  en: yoghurt, yogurt
  es: yogur
  et: jogurt
  fi: jogurtti
  fr: yaourt
  ga: iógart
  hr: jogurt
  hu: joghurt
  it: yogurt
  lt: jogurtas
  lv: jogurts
  mt: jogurt
  nl: yoghurt
  pl: jogurt
  pt: iogurte
  ro: iaurt
  sl: jogurt
  sv: yoghurt
  see: milk, dairy products, cheese, dairy plant, butter, cheese dairy
  broader: dairy products

beef:
  bg: телешко
  cs: hovězí
  de: Rindfleisch
  en: beef
  es: carne de vacuno
  fr: viande bovine
  ga: mairteoil
  hr: govedina
  it: carne bovina
  lt: jautiena
  mt: ċanga
  nl: rundvlees
  pl: wołowina
  sk: hovädzie
  sl: govedina
  see: meat, cattle, calf, dairy cow, bull, slaughterhouse, pork, cured meats
  broader: meat

pork:
  bg: свинско, свинско месо
  cs: vepřové
  de: Schweinefleisch
  el: χοιρινό
  en: pork
  es: carne de cerdo
  et: sealiha
  fr: viande de porc
  ga: muiceoil
  hr: svinjetina
  it: carne suina
  lt: kiauliena
  lv: cūkgaļa
  nl: varkensvlees
  pl: wieprzowina
  sk: bravčové
  sl: svinjina
  see: meat, pigs, piglet, slaughterhouse, beef, cured meats, butcher, sausage
  broader: meat

sausage:
  da: pølser
  de: Wurst
  en: sausage, sausages
  es: embutido, salchicha
  et: vorst
  fi: makkara
  fr: saucisse
  ga: ispíní
  hr: kobasice
  hu: kolbász
  it: salsiccia
  lt: dešra
  lv: desa
  mt: zalzett
  nl: worst
  pl: kiełbasa
  ro: cârnați
  sv: korv
  see: meat, cured meats, slaughterhouse, pork, beef, butcher, ham
  broader: meat

cured meats:
  bg: колбаси
  de: Wurstwaren
  el: αλλαντικά
  en: cured meats, cold cuts
  es: charcutería, embutidos
  fr: charcuterie
  it: salumi
  nl: vleeswaren
  pl: wędliny
  pt: enchidos
  ro: mezeluri
  sv: charkuterier
  see: sausage, meat, slaughterhouse, pork, beef, butcher, ham
  broader: meat

ham:
  da: skinke
  de: Schinken
  en: ham
  es: jamón
  fi: kinkku
  fr: jambon
  hu: sonka
  it: prosciutto
  nl: ham
  pl: szynka
  pt: presunto
  ro: șuncă
  sv: skinka
  see: meat, slaughterhouse, pork, beef, cured meats, butcher, sausage
  broader: meat

flour:
  bg: брашно
  cs: mouka
  da: mel
  de: Mehl
  el: αλεύρι
  en: flour
  es: harina
  et: jahu
  fi: jauho
  fr: farine
  ga: plúr, plúir
  hr: brašno
  hu: liszt
  it: farina
  lt: miltai
  lv: milti
  mt: dqiq
  nl: meel
  pl: mąka
  pt: farinha
  ro: făină
  sk: múka
  sl: moka
  sv: mjöl
  see: bread, bakery, cake, pastry shop
  broader: food

salt:
  da: salt
  de: Salz
  el: αλάτι
  en: salt
  es: sal
  fi: suola
  fr: sel
  ga: salann, salainn
  hu: só
  it: ?sale
  lt: druska
  mt: melħ
  nl: zout
  pl: sól, soli
  sv: salt
  see: herbs, spices

coffee:
  bg: кафе
  cs: káva, kafe
  da: kaffe
  de: Kaffee
  el: ?καφές
  en: coffee
  es: café molido, café en grano, café
  et: kohv
  fi: kahvi
  fr: café moulu, café en grains, café
  ga: caife
  hr: kava
  hu: kávé
  it: caffè
  lt: kava
  lv: kafija
  mt: kafè
  nl: koffie
  pl: kawa
  pt: café
  ro: cafea
  sk: káva
  sl: kava
  sv: kaffe
  see: beverages, juice, tea, mineral water, soft drink
  broader: beverages

tea:
  bg: чай
  cs: čaj
  da: ?te
  de: Tee
  el: τσάι
  en: tea
  es: ?té
  fi: tee
  fr: ?thé
  ga: tae
  hr: čaj
  hu: tea
  it: ?tè
  lt: arbata
  lv: tēja
  mt: ?te
  nl: thee
  pl: herbata
  pt: chá
  ro: ceai
  sk: čaj
  sl: čaj
  sv: ?te
  see: beverages, juice, coffee, mineral water, soft drink
  broader: beverages

juice:
  bg: сок
  cs: džus
  da: juice
  de: Saft, Fruchtsaft
  el: χυμός
  en: juice
  es: zumo
  et: mahl
  fi: mehu
  fr: jus, jus de fruits
  ga: sú torthaí
  hr: sok
  hu: gyümölcslé
  it: succo, succhi, succhi di frutta
  lt: sultys, sulčių
  lv: sula
  mt: meraq
  nl: sap, vruchtensap
  pl: sok
  pt: sumo, suco
  ro: suc, sucuri
  sk: džús
  sl: sok
  sv: juice
  see: beverages, coffee, tea, mineral water, soft drink
  broader: beverages

soft drink:
  bg: безалкохолно
  cs: limonáda
  da: sodavand
  de: Limonade, Erfrischungsgetränk
  el: αναψυκτικά
  en: soft drink, soft drinks
  es: refresco, refrescos
  et: karastusjook
  fi: limsa, virvoitusjuoma
  fr: soda, sodas
  hr: bezalkoholna pića
  hu: üdítő
  it: bibita, bibite
  mt: luminata
  nl: frisdrank
  pl: napoje gazowane, napoje bezalkoholowe
  pt: refrigerantes
  sk: limonáda
  sl: brezalkoholne pijače
  sv: läsk
  see: beverages, juice, coffee, tea, mineral water
  broader: beverages

mineral water:
  bg: минерална вода
  cs: minerálka
  de: Mineralwasser
  en: mineral water
  es: agua mineral
  et: mineraalvesi
  fr: eau minérale
  hr: mineralna voda
  hu: ásványvíz
  it: acqua minerale, acque minerali
  lt: mineralinis vanduo
  lv: minerālūdens
  nl: mineraalwater
  pl: woda mineralna
  pt: água mineral
  ro: apă minerală
  sk: minerálka
  sl: mineralna voda
  see: beverages, juice, coffee, tea, soft drink
  broader: beverages

chocolate:
  bg: шоколад
  cs: čokoláda
  da: chokolade
  de: Schokolade
  el: σοκολάτα
  en: chocolate
  es: chocolate
  et: šokolaad
  fi: suklaa
  fr: chocolat
  ga: seacláid
  hr: čokolada
  hu: csokoládé, csoki
  it: cioccolato
  lt: šokoladas
  lv: šokolāde
  mt: ċikkulata
  nl: chocolade
  pl: czekolada
  pt: chocolate
  ro: ciocolată
  sk: čokoláda
  sl: čokolada
  sv: choklad
  see: sweets, biscuit, ice cream, pastry shop, cake
  broader: sweets

salmon:
  bg: сьомга
  cs: losos
  de: Lachs
  en: salmon
  es: salmón
  et: lõhe
  fi: lohi
  fr: saumon
  ga: bradán, bradáin
  hr: losos
  hu: lazac
  it: salmone
  lt: lašiša
  lv: lasis
  nl: zalm
  pl: łosoś
  ro: somon
  sk: losos
  sl: losos
  sv: lax
  see: fish, seafood, carp, shellfish, herring, shrimp, cod, fish stock
  broader: fish

tuna:
  de: Thunfisch
  en: tuna
  es: atún
  fr: thon
  it: tonno
  nl: tonijn
  pl: tuńczyk
  see: fish, seafood, carp, salmon, shellfish, herring, shrimp, cod
  broader: fish

mussel:
  de: Miesmuschel
  en: mussel, mussels
  es: mejillón, mejillones
  fr: moule
  it: cozze, mitili
  nl: mossel, mosselen
  pl: omułek
  pt: mexilhão
  see: aquaculture, shellfish
  see de: Muschel
  broader: shellfish

seafood:
  bg: морски дарове
  cs: mořské plody
  de: Meeresfrüchte
  el: θαλασσινά
  en: seafood
  es: marisco, mariscos
  et: mereannid
  fr: fruits de mer
  ga: bia mara
  hr: plodovi mora
  hu: tenger gyümölcsei
  it: frutti di mare
  lt: jūros gėrybės
  lv: jūras veltes, jūras velšu
  mt: frott tal-baħar
  nl: zeevruchten
  pl: owoce morza
  pt: marisco
  ro: fructe de mare
  sk: morské plody
  sl: morski sadeži
  see: shellfish, fish, carp, salmon, herring, shrimp, cod, fish stock
  broader: food

shellfish:
  da: skaldyr
  de: Schalentiere
  el: οστρακοειδή
  en: shellfish
  fr: coquillages
  ga: sliogéisc
  hr: školjke
  nl: schelpdieren
  pl: małże
  sv: skaldjur
  see: seafood, fish, mussel, carp, salmon, herring, shrimp, cod
  broader: seafood

fishing vessel:
  bg: риболовен кораб
  cs: rybářská loď
  da: fiskefartøj
  de: Fischkutter, Fischereifahrzeug
  el: αλιευτικό σκάφος
  en: fishing vessel, fishing boat
  es: buque pesquero, barco pesquero
  et: kalalaev
  fi: kalastusalus, kalastusaluksen
  fr: navire de pêche, bateau de pêche
  ga: soitheach iascaireachta
  hr: ribarski brod
  hu: halászhajó
  it: peschereccio
  lt: žvejybos laivas
  lv: zvejas kuģis
  mt: bastiment tas-sajd
  nl: vissersvaartuig, vissersboot
  pl: statek rybacki, kuter rybacki, ?kuter
  pt: navio de pesca, barco de pesca
  ro: navă de pescuit
  sk: rybárska loď
  sl: ribiško plovilo
  sv: fiskefartyg
  see: fishery, fishing fleet, fishing quota
  broader: ship

fishing fleet:
  de: Fischereiflotte
  el: αλιευτικός στόλος
  en: fishing fleet
  es: flota pesquera
  fr: flotte de pêche
  hr: ribarska flota
  it: flotta peschereccia
  nl: vissersvloot
  pl: flota rybacka
  pt: frota pesqueira
  sv: fiskeflotta
  see: fishing vessel, fishing quota
  broader: fishing vessel

fish landings:
  de: Anlandungen
  en: fish landings
  es: desembarques
  fr: débarquements
  it: sbarchi di pesce
  nl: visaanvoer, aanlandingen
  pl: wyładunki ryb
  see: fishery, fish catch
  broader: fish catch

fish catch:
  de: Fangmenge
  en: fish catch
  es: capturas pesqueras
  fr: captures de pêche
  it: pescato
  nl: visvangst
  pl: połowy
  see: fish landings, fishery
  broader: fishery

fish auction:
  de: Fischauktion
  en: fish auction
  es: lonja
  fr: criée
  it: mercato ittico
  nl: visafslag, vismijn, visveiling
  pl: aukcja rybna

food additive:
  bg: хранителни добавки Е
  cs: přídatné látky, éčka v potravinách, přídatných látek
  da: tilsætningsstoffer
  de: Zusatzstoff, Zusatzstoffe
  en: food additive, food additives
  es: aditivo alimentario, aditivos alimentarios, aditivos
  et: lisaained
  fi: lisäaineet
  fr: additif alimentaire, additifs alimentaires, additifs
  hr: prehrambeni aditivi
  hu: adalékanyag
  it: additivi alimentari
  lt: maisto priedai
  lv: pārtikas piedevas
  nl: E-nummers, voedseladditieven
  pl: dodatki do żywności
  pt: aditivos alimentares, aditivos
  ro: aditivi alimentari
  sk: prídavné látky, éčka, prídavných látok, éčok
  sv: livsmedelstillsatser
  see: food labelling, ingredient, Nutri-Score, nutritional value

hectare:
  bg: хектар
  cs: hektar
  da: hektar
  de: Hektar
  el: εκτάρια
  en: hectare, hectares
  es: hectárea, hectáreas
  et: hektar
  fi: hehtaari
  fr: hectare, hectares, ha
  ga: heicteár, heicteáir
  hr: hektar
  hu: hektár
  it: ettaro, ettari
  lt: hektarai
  lv: hektāri
  mt: ettari
  nl: hectare
  pl: hektar, hektary
  pt: hectares
  ro: hectare, hectar
  sk: hektár
  sl: hektar
  sv: hektar
  see: surface area, square metre, square kilometre

city map:
  bg: карта на града
  cs: plán města
  da: bykort
  de: Stadtplan, Stadtkarte
  en: city map, street map
  es: plano de la ciudad
  fi: opaskartta
  fr: plan de ville
  hr: plan grada, mapa grada
  it: mappa della città, pianta della città
  nl: stadsplattegrond, stadskaart, stratenplan
  pl: plan miasta
  pt: mapa da cidade, planta da cidade
  ro: hartă oraș
  sk: plán mesta
  sl: karta mesta
  see: map, cartography, Google Maps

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
  en: building footprint, building footprints
  es: huella de edificios
  fr: emprise des bâtiments
  it: sagome edifici
  nl: gebouwcontouren, pandcontouren
  pl: obrys budynku
  see: building
  broader: building

suburb:
  bg: крайградска зона
  cs: předměstí, příměstská oblast
  da: forstad
  de: Vorort, Stadtrand, Vorstadt
  el: προάστιο, προάστια
  en: suburb, outskirts
  es: periferia, afueras, extrarradio
  et: eeslinn, äärelinn
  fi: esikaupunki
  fr: banlieue
  ga: bruachbhaile
  hr: predgrađe
  hu: külváros
  it: periferia, sobborgo, periferie
  lt: priemiestis, priemiesčiai
  lv: priekšpilsēta, piepilsēta
  mt: subborg
  nl: voorstad, buitenwijk, stadsrand, voorsteden
  pl: przedmieście, peryferie
  pt: subúrbio, periferia
  ro: suburbie, periferie
  sk: predmestie
  sl: predmestje, predmestij
  sv: förort, förstad
  see: metropolitan area

air temperature:
  de: Lufttemperatur
  en: air temperature
  es: temperatura del aire
  fr: température de l'air
  it: temperatura dell'aria
  nl: luchttemperatuur
  pl: temperatura powietrza
  see: temperature
  broader: temperature

maximum temperature:
  de: Höchsttemperatur
  en: maximum temperature
  es: temperatura máxima
  fr: température maximale
  it: temperatura massima
  nl: maximumtemperatuur
  pl: temperatura maksymalna
  see: temperature
  broader: temperature

minimum temperature:
  de: Tiefsttemperatur
  en: minimum temperature
  es: temperatura mínima
  fr: température minimale
  it: temperatura minima
  nl: minimumtemperatuur
  pl: temperatura minimalna
  see: temperature
  broader: temperature

mean temperature:
  de: Durchschnittstemperatur, Mitteltemperatur
  en: mean temperature, average temperature
  es: temperatura media
  fr: température moyenne
  it: temperatura media
  nl: gemiddelde temperatuur
  pl: średnia temperatura
  see: temperature
  broader: temperature

surface temperature:
  de: Oberflächentemperatur
  en: surface temperature
  es: temperatura superficial
  fr: température de surface
  it: temperatura superficiale
  nl: oppervlaktetemperatuur
  pl: temperatura powierzchni
  see: temperature
  broader: temperature

hot day:
  de: Hitzetag, Hitzetage
  en: hot day
  es: días de calor
  fr: jours de chaleur
  it: giorni caldi
  nl: tropische dagen, hittedagen
  pl: dni upalne
  see: heatwave, tropical night

snow depth:
  da: snedybde
  de: Schneehöhe
  en: snow depth
  es: espesor de nieve
  fi: lumensyvyys, lumensyvyyden
  fr: hauteur de neige
  hu: hóvastagság
  it: altezza neve, altezza della neve
  nl: sneeuwhoogte, sneeuwdikte
  pl: grubość pokrywy śnieżnej
  sv: snödjup, snödjupet
  see: snow
  broader: snow

extreme weather:
  de: Extremwetter
  en: extreme weather, severe weather
  es: fenómenos meteorológicos extremos
  fr: phénomènes météorologiques extrêmes
  it: eventi meteo estremi
  nl: extreem weer
  pl: ekstremalne zjawiska pogodowe
  see: storm, weather warning
  broader: weather

climate zone:
  de: Klimazone
  en: climate zone
  es: zona climática
  fr: zone climatique
  it: zona climatica
  nl: klimaatzone
  pl: strefa klimatyczna
  see: climate

climate plan:
  de: Klimaschutzkonzept, Klimaplan
  en: climate plan
  es: plan climático, PACES
  fr: plan climat, PCAET
  it: piano clima, PAESC, PAES
  nl: klimaatplan, klimaatactieplan
  pl: plan klimatyczny
  see: climate change
  broader: climate action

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
  fi: hiilinielu
  fr: puits de carbone
  it: assorbimento di carbonio
  nl: koolstofvastlegging
  pl: pochłanianie CO2
  pt: sumidouro de carbono
  sv: kolsänka
  see: carbon capture, carbon offset, carbon farming

smoke:
  de: Rauch
  en: smoke
  es: humo
  fr: fumée
  hu: füst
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
  pl: dym z drewna
  see: wood burning
  broader: smoke

wood burning:
  de: Holzfeuerung
  en: wood burning
  es: quema de leña
  fr: chauffage au bois
  it: combustione di legna
  nl: houtstook
  pl: spalanie drewna
  see: wood smoke
  broader: heating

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
  see: emission, carbon footprint, greenhouse gas
  broader: emission

soil remediation:
  da: jordrensning
  de: Bodensanierung, Altlastensanierung
  en: soil remediation, land remediation
  es: descontaminación de suelos
  fr: dépollution des sols, dépollution
  it: bonifica dei siti, bonifica ambientale, bonifiche
  nl: bodemsanering
  pl: remediacja, rekultywacja
  ro: decontaminare
  sv: marksanering, sanera mark
  see: contaminated site

soil quality:
  de: Bodenqualität, Bodengüte
  en: soil quality
  es: calidad del suelo
  fr: qualité des sols
  hu: talajminőség
  it: qualità del suolo
  nl: bodemkwaliteit
  pl: jakość gleby, bonitacja
  see: soil analysis, soil fertility
  see nl: bodemkwaliteitskaart

organic matter:
  de: organische Substanz
  en: organic matter
  es: materia orgánica
  fr: matière organique
  it: sostanza organica
  nl: organische stof
  pl: materia organiczna
  pt: matéria orgânica
  see: humus, soil analysis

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
  see: poisoning, toxicology, poison

pesticide residues:
  de: Pestizidrückstände
  en: pesticide residues
  es: residuos de plaguicidas
  fr: résidus de pesticides
  it: residui di fitofarmaci
  nl: pesticidenresiduen
  pl: pozostałości pestycydów
  see: pesticide
  broader: pesticide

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
  see: water quality

ammonium:
  de: Ammonium
  en: ammonium
  es: amonio
  fr: ammonium
  it: ammonio
  nl: ammonium
  pl: jon amonowy
  see: water quality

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
  broader: heavy metals

conductivity:
  de: Leitfähigkeit
  en: conductivity
  es: conductividad
  fr: conductivité
  it: conducibilità
  nl: geleidbaarheid
  pl: przewodność
  see: water quality

suspended solids:
  de: Schwebstoffe
  en: suspended solids
  es: sólidos en suspensión
  fr: matières en suspension
  it: solidi sospesi
  nl: zwevende stof
  pl: zawiesina
  see: water quality

surface runoff:
  de: Oberflächenabfluss
  en: surface runoff, runoff
  es: escorrentía
  fr: ruissellement
  it: deflusso superficiale, ruscellamento
  nl: afstroming
  pl: spływ powierzchniowy
  see: stormwater, rainwater harvesting

aquifer:
  de: Grundwasserleiter
  el: υπόγειος υδροφορέας
  en: aquifer
  es: acuífero
  fr: aquifère
  ga: uiscíoch
  it: acquifero, falda acquifera, falde acquifere
  nl: watervoerende laag, aquifer
  pl: warstwa wodonośna
  pt: aquífero
  see: groundwater, water well, groundwater level
  broader: groundwater

flash flood:
  de: Sturzflut, Sturzfluten
  en: flash flood
  es: inundación repentina
  fr: crue éclair
  it: alluvione lampo
  nl: stortvloed
  pl: powódź błyskawiczna
  see: flood, heavy rain
  broader: flood

flood risk:
  bg: риск от наводнения
  cs: povodňové riziko
  da: oversvømmelsesrisiko, oversvømmelsesrisici
  de: Hochwasserrisiko, Hochwassergefahr
  el: πλημμυρικός κίνδυνος, κίνδυνος πλημμύρας
  en: flood risk
  es: riesgo de inundación
  et: üleujutusohuga alad, üleujutusrisk
  fi: tulvariski
  fr: risque d'inondation
  ga: riosca tuilte
  hr: rizik od poplava
  hu: árvízveszély, árvízkockázat
  it: rischio idraulico, rischio alluvioni, pericolosità idraulica, PGRA
  lt: potvynių rizika
  lv: plūdu risks
  mt: riskju ta' għargħar
  nl: overstromingsrisico, overstromingsgevaar
  pl: ryzyko powodziowe, zagrożenie powodziowe
  pt: risco de inundação
  ro: risc de inundații
  sk: povodňové riziko
  sl: poplavna nevarnost, poplavna ogroženost
  sv: översvämningsrisk
  see: flood, flood protection, floodplain, flood mapping, flooded areas, hazard map, heavy rain hazard map, emergency mapping
  broader: flood
  see nl: watertoets

fire danger:
  de: Waldbrandgefahr, Brandgefahr, Waldbrandgefahrenstufe
  en: fire danger
  es: riesgo de incendio
  et: tuleoht
  fr: risque d'incendie
  it: rischio incendi
  nl: brandgevaar, natuurbrandrisico
  pl: zagrożenie pożarowe, zagrożenie pożarowe lasu
  sv: brandrisk
  see: wildfire

sea level rise:
  de: Meeresspiegelanstieg
  en: sea level rise
  es: subida del nivel del mar
  fi: merenpinnan nousu
  fr: élévation du niveau marin
  it: innalzamento del mare
  nl: zeespiegelstijging
  pl: wzrost poziomu morza
  sv: havsnivåhöjning
  see: sea level, tide, wave height, sea wave
  broader: sea level

volcanic eruption:
  bg: вулканично изригване
  da: vulkanudbrud
  de: Vulkanausbruch
  en: volcanic eruption
  es: erupción volcánica
  fi: tulivuorenpurkaus, tulivuorenpurkauksen
  fr: éruption volcanique
  hr: erupcija vulkana
  it: eruzione, eruzione vulcanica
  nl: vulkaanuitbarsting
  pl: erupcja wulkanu, erupcja
  pt: erupção vulcânica
  ro: erupție vulcanică
  sv: vulkanutbrott
  see: volcano, lava
  broader: volcano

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
  broader: landform

archipelago:
  de: Inselgruppe, Archipel
  en: archipelago
  es: archipiélago
  fi: saaristo
  fr: archipel
  it: arcipelago
  nl: archipel, eilandengroep
  pl: archipelag
  pt: arquipélago
  sv: skärgård
  see: island
  broader: island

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
  broader: water body

Black Sea:
  bg: Черно море
  de: Schwarzes Meer
  en: Black Sea
  es: mar Negro
  fr: mer Noire
  it: Mar Nero
  nl: Zwarte Zee
  pl: Morze Czarne
  ro: Marea Neagră
  see: sea
  broader: sea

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
  broader: river

Tiber:
  de: Tiber
  en: Tiber
  es: Tíber
  fr: Tibre
  it: Tevere
  nl: Tiber
  pl: Tyber
  broader: river

Moselle:
  de: Mosel
  en: Moselle
  es: Mosela
  fr: Moselle
  it: Mosella
  nl: Moezel
  pl: Mozela
  broader: river

Apennines:
  de: Apennin
  en: Apennines
  es: Apeninos
  fr: Apennins
  it: Appennino, Appennini
  nl: Apennijnen
  pl: Apeniny
  broader: mountain

Dolomites:
  de: Dolomiten
  en: Dolomites
  es: Dolomitas
  fr: Dolomites
  it: Dolomiti
  nl: Dolomieten
  pl: Dolomity
  broader: mountain

Carpathians:
  de: Karpaten
  en: Carpathians
  es: Cárpatos
  fr: Carpates
  it: Carpazi
  nl: Karpaten
  pl: Karpaty
  ro: Carpați
  see: mountain
  broader: mountain

Lake Garda:
  de: Gardasee
  en: Lake Garda
  es: lago de Garda
  fr: lac de Garde
  it: lago di Garda
  nl: Gardameer
  pl: jezioro Garda
  broader: lake

Lake Constance:
  de: Bodensee
  en: Lake Constance
  es: lago de Constanza
  fr: lac de Constance
  it: lago di Costanza
  nl: Bodenmeer
  pl: Jezioro Bodeńskie
  broader: lake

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
  broader: forest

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
  broader: forest

state forest:
  de: Staatswald, Landeswald
  en: state forest, public forest
  es: montes públicos, monte de utilidad pública
  fr: forêt domaniale, forêt publique
  it: foreste demaniali
  nl: domeinbos, openbaar bos
  pl: lasy państwowe
  see: forest
  broader: forest

private forest:
  de: Privatwald
  en: private forest
  es: monte privado
  fr: forêt privée
  it: bosco privato
  nl: privébos
  pl: lasy prywatne
  see: forest
  broader: forest

protection forest:
  de: Schutzwald
  en: protection forest
  es: monte protector
  fr: forêt de protection
  it: bosco di protezione
  nl: schermbos
  pl: lasy ochronne
  see: forest
  broader: forest

forest cover:
  de: Waldfläche, Waldanteil
  en: forest cover, forest area
  es: superficie forestal
  fr: surface forestière, taux de boisement
  it: superficie forestale, superficie boscata, aree boscate
  nl: bosoppervlakte, bosareaal
  pl: lesistość, powierzchnia lasów
  see: forest, forest map
  broader: forest

forest type:
  de: Waldtyp
  en: forest type
  es: tipo de bosque
  fr: type de forêt
  it: tipi forestali, categorie forestali
  nl: bostype
  pl: typ lasu
  see: forest inventory
  broader: forest

forest ranger:
  bg: лесничей
  cs: lesník, lesníci
  da: skovfoged
  de: Förster
  en: forest ranger, forester
  es: agente forestal, guardabosques
  fr: garde forestier
  hr: šumar
  it: guardia forestale
  lt: miškininkas
  nl: boswachter, houtvester
  pl: leśniczy, leśnik
  sk: lesník, lesníci
  sl: gozdar
  see: forestry, timber harvest, tree felling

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
  see de: Baumschäden
  broader: green maintenance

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
  hu: fasor
  it: filare, filari
  nl: bomenrij
  pl: szpaler drzew
  see: street tree
  broader: tree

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
  bg: разсад
  cs: sazenice
  de: Setzling
  en: seedling, seedlings
  es: plántula, plantón
  fr: jeune plant
  hr: sadnice
  hu: palánta
  it: piantine
  lt: sodinukai
  nl: zaailing, plantgoed
  pl: sadzonka, sadzonki
  ro: răsaduri
  sk: sadenice
  sl: sadike
  see: seed, plant variety, sowing, plant breeding

flowering:
  de: Blüte, Blütezeit
  en: flowering, blossom
  es: floración
  fr: floraison
  it: fioritura
  nl: bloei, bloesem
  pl: kwitnienie
  see: plant phenology
  broader: plant phenology

rose:
  bg: рози
  cs: růže
  de: Rose, Rosen
  en: rose
  es: rosal
  fr: rosier
  hr: ruže
  it: ?rose
  nl: roos, rozen
  pl: róża, róże
  sk: ruže
  see: flowers, florist, ornamental plants, plant nursery, tulip
  broader: flowers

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
  broader: flowers

nettle:
  de: Brennnessel
  en: nettle
  es: ortiga
  fr: ortie
  it: ortica
  nl: brandnetel
  pl: pokrzywa
  broader: plant

thistle:
  de: Distel
  en: thistle
  es: cardo
  fr: chardon
  it: cardo
  nl: distel
  pl: oset
  broader: plant

cactus:
  de: Kaktus, Kakteen
  en: cactus
  es: cactus
  fr: cactus
  it: cactus
  nl: cactus
  pl: kaktus
  broader: plant

elder tree:
  de: Holunder
  en: elder tree, elderberry
  es: saúco
  fr: sureau
  it: sambuco
  nl: vlier
  pl: czarny bez
  broader: shrub

rowan:
  de: Eberesche, Vogelbeere
  en: rowan
  es: serbal
  fr: sorbier
  it: sorbo
  nl: lijsterbes
  pl: jarzębina
  broader: tree

hawthorn:
  de: Weißdorn
  en: hawthorn
  es: espino albar
  fr: aubépine
  it: biancospino
  nl: meidoorn
  pl: głóg
  broader: shrub

cedar:
  de: Zeder
  en: cedar
  es: cedro
  fr: cèdre
  it: cedro
  nl: ceder
  pl: cedr
  broader: tree

mulberry:
  de: Maulbeere
  en: mulberry
  es: morera
  fr: mûrier
  it: gelso
  nl: moerbei
  pl: morwa
  broader: tree

seaweed:
  de: Seetang
  en: seaweed
  es: macroalgas
  fr: goémon, macroalgues
  ga: feamainn
  it: macroalghe
  nl: zeewier
  pl: wodorosty
  see: algae, algal bloom, blue-green algae
  broader: algae

native species:
  de: heimische Arten
  en: native species
  es: especies autóctonas
  fr: espèces indigènes
  it: specie autoctone
  nl: inheemse soorten
  pl: gatunki rodzime
  see: species
  broader: species

protected species:
  bg: защитени видове
  cs: chráněné druhy
  da: fredede arter
  de: geschützte Arten
  el: προστατευόμενα είδη
  en: protected species
  es: especies protegidas, especie protegida
  fi: rauhoitetut lajit
  fr: espèces protégées, espèce protégée
  hr: zaštićene vrste
  hu: védett faj
  it: specie protette
  lt: saugomos rūšys
  lv: aizsargājamas sugas
  mt: speċi protetti
  nl: beschermde soorten
  pl: gatunki chronione
  pt: espécies protegidas
  ro: specii protejate
  sk: chránené druhy
  sl: zavarovane vrste
  sv: fridlysta arter
  see: species, red list, endangered species, species occurrence, species protection
  broader: species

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
  see: species occurrence

bird count:
  da: fugletælling
  de: Vogelzählung
  en: bird count
  es: censo de aves
  fr: comptage d'oiseaux
  it: censimento uccelli
  nl: vogeltelling
  pl: liczenie ptaków
  see: birds
  broader: birds

meadow bird:
  de: Wiesenvögel, Wiesenbrüter
  en: meadow bird
  es: aves de pradera
  fr: oiseaux prairiaux
  it: uccelli dei prati
  nl: weidevogels
  pl: ptaki łąkowe
  see: birds
  broader: birds

songbird:
  de: Singvogel, Singvögel
  en: songbird
  es: aves cantoras
  fr: passereaux
  it: passeriformi
  nl: zangvogels
  pl: ptaki śpiewające
  see: birds
  broader: birds

blackbird:
  de: Amsel
  en: blackbird
  es: mirlo
  fr: merle
  it: merlo
  nl: merel
  pl: kos
  broader: songbird

starling:
  de: ?Star
  en: starling
  es: estornino
  fr: étourneau
  it: ?storno
  nl: spreeuw
  pl: szpak
  broader: songbird

magpie:
  de: Elster
  en: magpie
  es: urraca
  fr: pie bavarde
  it: gazza
  nl: ekster
  pl: sroka
  broader: birds

common swift:
  de: Mauersegler
  en: common swift
  es: vencejo
  fr: martinet
  it: rondone
  nl: gierzwaluw
  pl: jerzyk
  broader: birds

titmouse:
  de: Meise
  en: titmouse
  es: herrerillo
  fr: mésange
  it: cincia
  nl: koolmees
  pl: sikora
  broader: songbird

nightingale:
  de: Nachtigall
  en: nightingale
  es: ruiseñor
  fr: rossignol
  it: usignolo
  nl: nachtegaal
  pl: słowik
  broader: songbird

cuckoo:
  de: Kuckuck
  en: cuckoo
  es: cuco
  fr: coucou
  it: cuculo
  nl: koekoek
  pl: kukułka
  broader: birds

buzzard:
  de: Bussard
  en: buzzard
  es: ratonero
  fr: ?buse
  it: poiana
  nl: buizerd
  pl: myszołów
  see: bird of prey
  broader: bird of prey

quail:
  de: Wachtel
  en: quail
  es: codorniz
  fr: caille
  it: quaglia
  nl: kwartel
  pl: przepiórka
  broader: birds

wader:
  de: Watvögel, Limikolen
  en: wader
  es: limícolas
  fr: limicoles
  it: limicoli
  nl: steltlopers
  pl: siewkowe
  see: waterfowl
  broader: birds

penguin:
  de: Pinguin
  en: penguin
  es: pingüino
  fr: manchot
  it: pinguino
  nl: pinguïn
  pl: pingwin
  broader: birds

ostrich:
  de: ?Strauß
  en: ostrich
  es: avestruz
  fr: autruche
  it: struzzo
  nl: struisvogel
  pl: struś
  broader: birds

mole:
  de: Maulwurf
  en: mole
  es: ?topo
  fr: taupe
  it: talpa
  nl: ?mol
  pl: kret
  broader: wildlife

vole:
  de: Wühlmaus
  en: vole
  es: topillo
  fr: campagnol
  it: arvicola
  nl: woelmuis
  pl: nornik
  see: rodent
  broader: rodent

mice:
  de: Mäuse
  el: ποντίκια
  en: mice
  es: ratones
  et: hiired
  fi: hiiret
  fr: ?souris
  ga: luchóga
  it: ?topi
  lv: peles
  mt: ġrieden
  nl: muizen
  pl: myszy
  sl: miši
  see: rodent, pest control, rodent control, cockroach, bedbug, rat, vermin
  broader: rodent

coypu:
  de: Nutria
  en: coypu
  es: coipú
  fr: ragondin
  it: nutria
  nl: beverrat
  pl: nutria
  broader: wildlife

weasel:
  de: Wiesel
  en: weasel
  es: comadreja
  fr: belette
  it: donnola
  nl: wezel
  pl: łasica
  broader: wildlife

polecat:
  de: Iltis
  en: polecat
  es: turón
  fr: putois
  it: puzzola
  nl: bunzing
  pl: tchórz
  broader: wildlife

mouflon:
  de: Mufflon
  en: mouflon
  es: muflón
  fr: mouflon
  it: muflone
  nl: moeflon
  pl: muflon
  broader: wildlife

predator:
  de: Raubtier
  en: predator
  es: depredador
  fr: prédateur
  it: predatore
  nl: roofdier
  pl: drapieżnik
  see: large carnivores
  broader: wildlife

ungulates:
  de: Huftiere, Schalenwild
  en: ungulates
  es: ungulados
  fr: ongulés
  it: ungulati
  nl: hoefdieren
  pl: kopytne
  broader: wildlife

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
  it: stagione venatoria, calendario venatorio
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
  see: animal shelter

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
  broader: insects

caterpillar:
  de: Raupe
  en: caterpillar
  es: oruga
  fr: chenille
  it: bruco
  nl: rups
  pl: gąsienica
  broader: insects

ladybird:
  de: Marienkäfer
  en: ladybird
  es: mariquita
  fr: coccinelle
  it: coccinella
  nl: lieveheersbeestje
  pl: biedronka
  broader: insects

larva:
  de: Larve
  en: larva
  es: larva
  fr: larve
  it: larva
  nl: larve
  pl: larwa

tiger mosquito:
  bg: тигров комар
  de: Tigermücke
  en: tiger mosquito
  es: mosquito tigre
  fr: moustique tigre
  hr: tigrasti komarac
  it: zanzara tigre
  nl: tijgermug
  pl: komar tygrysi
  sl: tigrasti komar
  see: mosquito, dengue
  broader: mosquito

crab:
  de: Krabbe
  en: crab
  es: cangrejo
  fr: crabe
  it: granchio
  nl: krab
  pl: krab
  broader: crustacean

crustacean:
  de: Krebstiere
  en: crustacean
  es: crustáceos
  fi: äyriäiset
  fr: crustacés
  it: crostacei
  nl: schaaldieren, kreeftachtigen
  pl: skorupiaki
  see: fish, seafood, carp, salmon, shellfish, herring, shrimp, cod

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
  broader: mollusc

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
  broader: fish

zander:
  de: Zander
  en: zander, pikeperch
  es: lucioperca
  fr: sandre
  it: lucioperca
  nl: snoekbaars
  pl: sandacz
  broader: fish

catfish:
  de: ?Wels
  en: catfish
  es: siluro
  fr: silure
  hu: harcsa
  it: pesce siluro
  nl: meerval
  pl: ?sum
  broader: fish

sea bream:
  de: Dorade
  en: sea bream
  es: dorada
  fr: daurade
  it: orata
  nl: goudbrasem
  pl: dorada
  broader: fish

common sole:
  de: Seezunge
  en: common sole
  es: lenguado
  fr: ?sole
  it: sogliola
  nl: zeetong
  pl: ?sola
  broader: fish

turbot:
  de: Steinbutt
  en: turbot
  es: rodaballo
  fr: turbot
  it: rombo chiodato
  nl: tarbot
  pl: turbot
  broader: fish

haddock:
  de: Schellfisch
  en: haddock
  es: eglefino
  fr: églefin
  it: eglefino
  nl: schelvis
  pl: plamiak
  broader: fish

lamprey:
  de: Neunauge
  en: lamprey
  es: lamprea
  fr: lamproie
  it: lampreda
  nl: lamprei
  pl: minóg
  broader: fish

fish stock:
  bg: рибни ресурси
  de: Fischbestand, Fischbestände
  el: ιχθυαποθέματα
  en: fish stock, fish stocks
  es: poblaciones de peces
  et: kalavarud
  fi: kalakannat
  fr: stock halieutique, stocks halieutiques
  it: stock ittici
  lv: zivju krājumi
  nl: visbestand, visstand
  pl: zasoby ryb
  sl: staleži rib
  sv: fiskbestånd
  see: fish, fish fauna, seafood, carp, salmon, shellfish, herring, shrimp
  broader: fish

fish fauna:
  de: Fischfauna
  en: fish fauna
  es: ictiofauna
  fr: faune piscicole
  it: fauna ittica
  nl: visfauna
  pl: ichtiofauna
  see: fish stock
  broader: fish

trawling:
  de: Schleppnetz
  en: trawling
  es: pesca de arrastre
  fr: chalutage, chalut
  it: strascico
  nl: sleepnet
  pl: trałowanie
  see: fishing gear
  see nl: boomkor
  broader: fishery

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
  mt: merħla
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
  see: livestock, livestock unit
  broader: livestock

livestock unit:
  de: Großvieheinheit
  en: livestock unit
  es: unidad de ganado mayor, UGM
  fr: unité de gros bétail, UGB
  it: unità di bestiame adulto, UBA
  nl: grootvee-eenheid
  pl: duża jednostka przeliczeniowa, DJP
  see: livestock numbers

lamb:
  bg: агнета
  da: lam
  de: Lamm, Lämmer
  el: αρνί
  en: lamb
  es: cordero
  fi: karitsa
  fr: agneau
  ga: uain
  hr: janjci
  hu: bárány
  it: agnello
  nl: lammeren
  pl: jagnię
  pt: borrego, cordeiro
  ro: miel, miei
  sv: lamm
  see: sheep, lamb meat, sheep and goats, goat
  broader: sheep

lamb meat:
  da: lammekød
  de: Lammfleisch
  en: lamb meat
  es: carne de cordero
  fr: viande d'agneau
  ga: uaineoil
  it: carne di agnello
  nl: lamsvlees
  pl: jagnięcina
  see: lamb, sheep and goats
  broader: meat

piglet:
  da: smågrise
  de: Ferkel
  en: piglet, piglets
  es: lechón
  fi: porsas
  fr: porcelet
  hr: odojak
  hu: malac
  it: suinetti
  nl: biggen
  pl: prosięta
  pt: leitão
  ro: purcel, purcei
  sv: smågrisar
  see: pigs, pork
  broader: pigs

bull:
  de: Stier, Bulle
  en: bull
  es: toro
  fr: taureau
  hr: bik
  it: toro
  nl: stier
  pl: byk, buhaj
  ro: taur
  sl: bik
  see: cattle, calf, dairy cow, beef
  broader: cattle

factory farming:
  de: Massentierhaltung, Intensivtierhaltung
  en: factory farming
  es: ganadería intensiva, macrogranja
  fr: élevage intensif
  it: allevamento intensivo
  nl: intensieve veehouderij, megastal
  pl: ferma przemysłowa
  see: livestock
  broader: livestock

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
  pt: língua azul
  ro: bluetongue
  see: animal disease, African swine fever, bird flu, rabies, foot-and-mouth disease, swine fever
  broader: animal disease

foot-and-mouth disease:
  bg: шап
  cs: slintavka, slintavek
  da: mund- og klovesyge
  de: Maul- und Klauenseuche
  el: αφθώδης πυρετός
  en: foot-and-mouth disease, foot and mouth
  es: fiebre aftosa
  fi: suu- ja sorkkatauti
  fr: fièvre aphteuse
  hr: slinavka
  hu: száj- és körömfájás
  it: afta epizootica
  nl: mond-en-klauwzeer
  pl: pryszczyca
  pt: febre aftosa
  ro: febră aftoasă
  sk: slintačka
  sl: slinavka
  sv: mul- och klövsjuka
  see: animal disease, African swine fever, bird flu, rabies, swine fever, bluetongue
  broader: animal disease

dairy plant:
  bg: мандра
  cs: mlékárna, mlékáren
  da: mejeri
  de: Molkerei
  el: γαλακτοκομείο
  en: dairy plant, creamery
  es: industria láctea
  fi: meijeri
  fr: laiterie
  hr: mljekara
  hu: tejüzem
  it: latteria
  lt: pieninė
  nl: zuivelfabriek
  pl: mleczarnia
  sk: mliekareň, mliekarne
  sl: mlekarna
  sv: mejeri
  see: milk, cheese dairy, dairy products, cheese, yoghurt, butter

cheese dairy:
  de: Käserei
  en: cheese dairy
  es: fábrica de quesos
  fr: fabrique de fromage
  hr: sirana
  it: caseificio
  nl: kaasmakerij
  pl: serowarnia
  sl: sirarna
  see: dairy plant, milk, dairy products, cheese, yoghurt, butter
  broader: dairy plant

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
  el: ελαιοτριβείο
  en: olive mill
  es: almazara
  it: frantoio, frantoi
  nl: olijfmolen
  pl: tłocznia oliwy
  see: oil mill, olive, olive oil, olive grove
  broader: oil mill

olive grove:
  de: Olivenhain
  el: ελαιώνας
  en: olive grove
  es: olivar, olivares
  fr: oliveraie
  it: oliveto, uliveto
  nl: olijfgaard
  pl: gaj oliwny
  pt: olival
  see: olive, olive oil, olive mill
  broader: agricultural land

grape variety:
  de: Rebsorte
  en: grape variety
  es: variedad de uva
  fr: cépage
  it: vitigno
  nl: druivenras
  pl: odmiana winorośli
  see: wine
  broader: plant variety

grape harvest:
  bg: гроздобер
  de: Weinlese
  el: τρύγος
  en: grape harvest
  es: vendimia
  fr: vendange, vendanges
  hr: berba grožđa
  it: vendemmia
  nl: druivenoogst
  pl: winobranie
  pt: vindima
  sl: trgatev, trgatve
  see: wine, harvest, crop yield
  broader: harvest

sparkling wine:
  de: Sekt, Schaumwein
  en: sparkling wine
  es: vino espumoso, ?cava
  fr: vin mousseux
  it: spumante
  nl: mousserende wijn
  pl: wino musujące
  see: wine
  broader: wine

crop yield:
  bg: добиви, добив от декар
  cs: výnosy plodin
  da: høstudbytte
  de: Hektarertrag, Ernteertrag
  en: crop yield
  es: rendimiento de cultivos
  et: saagikus
  fi: satotaso
  fr: rendement agricole, rendement des cultures
  ga: táirgeacht barr
  hr: prinos usjeva
  hu: terméshozam, termésátlag, terméshozamok
  it: resa agricola, resa per ettaro
  lt: derlingumas
  lv: ražība
  nl: gewasopbrengst, hectareopbrengst, oogstopbrengst, opbrengst gewassen
  pl: plony
  pt: produtividade agrícola
  ro: randament agricol
  sk: hektárový výnos
  sv: hektarskörd
  see: harvest, crop production, grape harvest, yield forecast
  broader: harvest

crop production:
  de: Erntemenge
  en: crop production
  es: producción de cultivos
  fr: production végétale
  it: produzione raccolta
  nl: oogsthoeveelheid
  pl: zbiory upraw
  see: crop yield
  broader: harvest

cultivated area:
  de: Anbaufläche
  en: cultivated area
  es: superficie cultivada
  fr: surface cultivée
  it: superficie coltivata
  nl: teeltoppervlakte, areaal
  pl: powierzchnia upraw, powierzchnia zasiewów
  see: crop, agricultural land
  broader: agricultural land

permanent crops:
  de: Dauerkulturen
  en: permanent crops
  es: cultivos leñosos, cultivos permanentes
  fr: cultures permanentes
  it: coltivazioni legnose, colture permanenti
  nl: blijvende teelten
  pl: uprawy trwałe
  see: crop
  broader: crop

permanent grassland:
  de: Dauergrünland
  en: permanent grassland
  es: pastos permanentes
  fr: prairie permanente
  it: prati permanenti
  nl: blijvend grasland
  pl: trwałe użytki zielone
  see: meadow
  broader: grassland

fodder crops:
  de: Futterpflanzen
  en: fodder crops
  es: cultivos forrajeros
  fr: cultures fourragères
  it: foraggere
  nl: voedergewassen
  pl: rośliny pastewne
  see: animal feed
  broader: animal feed

energy crops:
  de: Energiepflanzen
  en: energy crops
  es: cultivos energéticos
  fr: cultures énergétiques
  it: colture energetiche
  nl: energiegewassen
  pl: rośliny energetyczne
  see: biomass
  broader: biomass

rainfed farming:
  de: Regenfeldbau
  en: rainfed farming
  es: secano
  fr: culture pluviale
  it: colture non irrigue
  nl: regenafhankelijke landbouw
  pl: uprawy nienawadniane
  broader: agriculture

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
  broader: agricultural subsidies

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
  da: ingredienser
  de: Zutat, Zutaten, Inhaltsstoffe
  el: συστατικά τροφίμων
  en: ingredient, ingredients
  es: ingrediente, ingredientes
  et: koostisosad
  fi: ainesosat
  fr: ingrédient, ingrédients
  ga: comhábhair
  hr: sastojci, sastojak
  hu: összetevők
  it: ingrediente, ingredienti
  lt: sudedamosios dalys
  lv: sastāvdaļas pārtikā
  mt: ingredjenti
  nl: ingrediënt, ingrediënten
  pl: ?składnik, ?składniki
  pt: ingredientes
  ro: ingrediente
  sl: sestavine živil, sestavine
  sv: ingredienser
  see: food labelling, food additive, Nutri-Score, nutritional value

canned food:
  de: Konserven
  en: canned food
  es: conservas
  fr: conserves
  it: conserve
  nl: conserven
  pl: konserwy
  broader: food

cream:
  de: Sahne
  en: cream
  es: nata
  fr: crème
  ga: uachtar
  it: panna
  nl: slagroom
  pl: śmietana
  broader: dairy products

milk powder:
  de: Milchpulver
  en: milk powder
  es: leche en polvo
  fr: lait en poudre
  it: latte in polvere
  nl: melkpoeder
  pl: mleko w proszku
  pt: leite em pó
  ro: lapte praf
  see: milk, baby food, infant formula, breastfeeding, breast milk
  broader: dairy products

margarine:
  de: Margarine
  en: margarine
  es: margarina
  fr: margarine
  it: margarina
  nl: margarine
  pl: margaryna
  broader: food

cake:
  da: kager
  de: Kuchen
  en: cake
  es: pastel, tarta
  et: koogid
  fr: gâteau, gâteaux
  ga: císte, cácaí
  hr: kolači, torta
  it: ?torta
  lt: tortai
  lv: kūkas, tortes
  mt: kejkijiet
  nl: gebak, taart
  pl: ciasto
  pt: bolos
  ro: prăjituri, tort
  sk: koláč
  sl: torta
  see: pastry, sweets, bread, pastry shop, bakery, flour, chocolate, biscuit
  broader: pastry

pastry:
  de: Gebäck
  en: pastry
  es: bollería
  fr: viennoiserie
  it: pasticcini
  pl: wypieki
  see: cake, bread
  broader: food

biscuit:
  bg: бисквити
  de: Keks
  el: μπισκότα
  en: biscuit, biscuits
  es: galleta, galletas
  fr: biscuit, biscuits
  hr: keksi
  it: biscotti
  nl: koekjes
  pl: herbatniki, ciastka
  pt: bolachas
  ro: biscuiți
  sl: piškoti
  see: sweets, chocolate, ice cream, pastry shop, cake
  broader: pastry

soup:
  de: Suppe
  en: soup
  es: sopa
  fr: soupe
  it: zuppa, minestra
  nl: soep
  pl: zupa
  broader: food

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
  broader: cereals

celery:
  de: Sellerie
  en: celery
  es: apio
  fr: céleri
  it: sedano
  nl: selderij
  pl: seler
  broader: vegetables

radish:
  de: Radieschen
  en: radish
  es: rábano
  fr: radis
  it: ravanello
  nl: radijs
  pl: rzodkiewka
  see de: Rettich
  broader: vegetables

beetroot:
  de: Rote Bete
  en: beetroot
  es: remolacha de mesa
  fr: betterave rouge
  it: barbabietola rossa
  nl: rode biet
  pl: burak ćwikłowy
  broader: vegetables

chicory:
  de: Chicorée
  en: chicory
  es: achicoria
  fr: chicorée, endive
  it: cicoria
  nl: witloof, witlof, cichorei
  pl: cykoria
  see it: radicchio
  broader: vegetables

fennel:
  de: Fenchel
  en: fennel
  es: hinojo
  fr: fenouil
  it: finocchio
  nl: venkel
  pl: koper włoski
  broader: vegetables

parsley:
  de: Petersilie
  en: parsley
  es: perejil
  fr: persil
  it: prezzemolo
  nl: peterselie
  pl: pietruszka
  broader: herbs

Brussels sprouts:
  de: Rosenkohl
  en: Brussels sprouts
  es: coles de Bruselas
  fr: choux de Bruxelles
  it: cavoletti di Bruxelles
  nl: spruitjes, spruitkool
  pl: brukselka
  broader: vegetables

sweet potato:
  de: Süßkartoffel
  en: sweet potato
  es: boniato, batata
  fr: patate douce
  it: patata dolce
  nl: zoete aardappel
  pl: batat
  pt: batata-doce
  broader: vegetables

rhubarb:
  de: Rhabarber
  en: rhubarb
  es: ruibarbo
  fr: rhubarbe
  it: rabarbaro
  nl: rabarber
  pl: rabarbar
  broader: vegetables

fig:
  de: Feige
  en: fig
  es: higo
  fr: figue
  it: fico, fichi
  nl: vijg
  pl: figa
  broader: fruit

kiwi:
  de: Kiwi
  en: kiwi
  es: kiwi
  fr: kiwi
  it: kiwi, actinidia
  nl: kiwi
  pl: kiwi
  broader: fruit

mandarin orange:
  de: Mandarine
  en: mandarin orange, tangerine, mandarins
  es: mandarina, mandarinas
  fr: mandarine
  hr: mandarine
  hu: mandarin, mandarinok
  it: mandarino, mandarini
  nl: mandarijn
  pl: mandarynka
  pt: tangerinas
  ro: mandarine
  see: citrus fruit, clementine, oranges, lemon
  broader: citrus fruit

clementine:
  de: Clementine
  en: clementine
  es: clementina
  fr: clémentine, clémentines
  it: clementine
  nl: clementine
  pl: klementynka
  see: mandarin orange
  broader: citrus fruit

pineapple:
  de: Ananas
  en: pineapple
  es: piña
  fr: ananas
  it: ananas
  nl: ananas
  pl: ananas
  broader: fruit

blackberry:
  de: Brombeere
  el: βατόμουρα
  en: blackberry
  es: zarzamora
  fr: ?mûre
  ga: sméara dubha
  it: mora di rovo
  nl: braam, bramen
  pl: jeżyna
  ro: mure
  see: berries, strawberry, raspberry, blueberry
  broader: berries

pistachio:
  de: Pistazie
  en: pistachio
  es: pistacho, pistachos
  fr: pistache, pistaches
  it: pistacchio, pistacchi
  nl: pistache
  pl: pistacja
  ro: fistic
  see: nuts, walnut, almond, hazelnut, peanut, chestnut
  broader: nuts

peanut:
  de: Erdnuss, Erdnüsse
  en: peanut, peanuts
  es: cacahuete, cacahuetes
  fr: arachide, cacahuète, cacahuètes
  it: arachide
  nl: pinda
  pl: orzeszki ziemne
  ro: arahide
  see: nuts, walnut, almond, hazelnut, chestnut, pistachio
  broader: nuts

palm oil:
  de: Palmöl
  en: palm oil
  es: aceite de palma
  fr: huile de palme
  it: olio di palma
  nl: palmolie
  pl: olej palmowy
  see: edible oil
  broader: edible oil

waste generation:
  de: Abfallaufkommen, Abfallmenge, Müllmenge
  en: waste generation
  es: generación de residuos, toneladas de basura, toneladas de residuos
  fr: production de déchets
  it: produzione di rifiuti, produzione rifiuti, rifiuti prodotti
  nl: afvalproductie, hoeveelheid afval, afvalcijfers
  pl: ilość odpadów, odpady wytworzone
  see: waste, waste collected
  broader: waste

waste collected:
  de: gesammelte Abfälle
  en: waste collected
  es: residuos recogidos
  fr: déchets collectés
  it: rifiuti raccolti
  nl: ingezameld afval
  pl: odpady zebrane
  see: waste generation
  broader: waste

waste treatment:
  de: Abfallbehandlung
  en: waste treatment
  es: tratamiento de residuos
  fr: traitement des déchets
  it: trattamento rifiuti
  nl: afvalverwerking
  pl: przetwarzanie odpadów
  see: waste, waste operator
  broader: waste management

recycling rate:
  de: Recyclingquote, Verwertungsquote
  en: recycling rate
  es: tasa de reciclaje
  fr: taux de recyclage
  it: tasso di riciclaggio
  nl: recyclingpercentage, recyclagegraad
  pl: poziom recyklingu
  see: recycling
  broader: recycling

plastic bag:
  de: Plastiktüte
  en: plastic bag
  es: bolsa de plástico
  et: kilekott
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
  fi: roskien keruu
  fr: opération de nettoyage
  hu: szemétszedés
  it: giornata ecologica
  nl: opruimactie, zwerfvuilactie
  pl: akcja sprzątania
  sv: skräpplockning
  see: litter, illegal dumping

noise exposure:
  de: Lärmbelastung
  en: noise exposure
  es: exposición al ruido
  fr: exposition au bruit
  it: esposizione al rumore
  nl: geluidbelasting, geluidsblootstelling, geluidsbelasting
  pl: narażenie na hałas
  see: noise map, noise
  broader: noise

noise action plan:
  de: Lärmaktionsplan
  en: noise action plan
  es: plan contra el ruido
  fr: PPBE
  it: piano di risanamento acustico
  nl: actieplan geluid, geluidsactieplan
  pl: program ochrony przed hałasem
  see: noise
  broader: noise protection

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
  fi: malmi
  fr: minerai
  it: minerali metalliferi
  nl: erts
  pl: ruda
  sv: malm
  see: mining
  broader: raw material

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
  broader: mineral

marl:
  de: Mergel
  en: marl
  es: marga
  fr: marne calcaire
  it: marna
  nl: mergel
  pl: margiel
  broader: rock

lava:
  de: Lava
  en: lava
  es: lava
  fr: ?lave
  it: lava
  nl: lava
  pl: ?lawa
  pt: lava
  see: volcano, volcanic eruption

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
  broader: elevation

levelling:
  de: Nivellement
  en: levelling
  es: nivelación
  fr: nivellement
  it: livellazione
  nl: waterpassing
  pl: niwelacja
  see: surveying
  broader: surveying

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
  bg: държавна граница
  cs: hranice státu
  de: Staatsgrenze, Landesgrenze
  en: national border
  es: frontera nacional
  fr: frontière nationale
  hr: državna granica
  it: confine di stato
  lt: valstybės siena
  nl: landsgrens, rijksgrens
  pl: granica państwa, granica kraju
  sk: hranice štátu
  sl: državna meja
  see: boundary, border control, administrative division, municipal boundary, border crossing, Schengen, administrative boundary
  broader: boundary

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

dog register:
  cs: evidence psů
  da: hunderegister, hunderegistre
  de: Hunderegister, registrierte Hunde, gemeldete Hunde
  en: dog register, registered dogs
  es: censo canino, censo de perros, perros censados
  fr: chiens identifiés
  hu: ebnyilvántartás
  it: anagrafe canina, cani registrati, cani iscritti
  nl: geregistreerde honden, hondenregistratie
  pl: rejestr psów, zarejestrowane psy
  pt: registo de cães
  sk: evidencia psov
  see: dog, pet, pet register, dog population, dog park, dog breed, dog waste
  see pl: czipowanie psów
  broader: pet register

dog population:
  de: Hundebestand
  en: dog population
  es: población canina
  fr: population canine
  it: popolazione canina
  nl: aantal honden
  pl: liczba psów
  see: dog register
  broader: dog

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
  es: raza, razas, razas ganaderas
  fr: race animale, races animales
  it: razza, razze, razze animali
  nl: rassen
  pl: rasa, rasy
  ro: rase de animale
  see: dog breed, animal breeding, herd book, artificial insemination

dog breed:
  da: hunderace
  de: Hunderasse
  en: dog breed
  es: raza de perro
  fi: koirarotu, koirarodun
  fr: race de chien
  hu: kutyafajta
  it: razza canina
  nl: hondenras
  pl: rasa psa
  sv: hundras
  see: animal breed, dog, dog park, dog register, dog waste
  broader: animal breed

dangerous dog:
  de: Kampfhund, Listenhund, gefährliche Hunde
  en: dangerous dog
  es: perros peligrosos, perros potencialmente peligrosos
  fr: chiens dangereux
  it: cani pericolosi, cani morsicatori
  nl: gevaarlijke honden
  pl: agresywne psy, niebezpieczne psy
  see: dog, dog bite
  broader: dog

neutering:
  de: Kastration
  en: neutering
  es: castración, esterilización de animales
  fr: stérilisation des animaux
  it: sterilizzazioni
  nl: castratie, sterilisatie
  pl: kastracja
  see: stray animals, cat neutering
  see pl: sterylizacja psów

cat neutering:
  de: Katzenkastration
  en: cat neutering
  es: esterilización de gatos
  fr: stérilisation des chats
  it: sterilizzazione gatti
  nl: sterilisatie katten
  pl: sterylizacja kotów
  see: neutering
  broader: neutering

pet adoption:
  de: Tiervermittlung
  en: pet adoption, animal adoption, adopt a pet
  es: adopción de animales, animales adoptados
  fr: adoption d'animaux, adopter un animal
  it: adozione animali
  nl: dierenadoptie
  pl: adopcja zwierząt
  pt: adoção de animais
  ro: adopție animale
  see: animal shelter, dog adoption, stray dogs, stray animals

dog adoption:
  bg: осиновяване на куче
  cs: adopce psa
  de: Hundevermittlung
  en: dog adoption, adopt a dog
  es: adopción de perros, adoptar perro
  fr: adoption de chiens
  hr: udomljavanje pasa
  it: adozioni cani, cani adottati, adottare un cane
  nl: hond adopteren
  pl: adopcje psów, adopcja psa
  pt: adotar cão
  ro: adopție câini
  sk: adopcia psa
  sl: posvojitev psa
  see: pet adoption, animal shelter, stray dogs, stray animals
  broader: pet adoption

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
  broader: air quality

green adoption:
  de: Grünpatenschaft, Beetpatenschaft
  en: green space adoption
  es: apadrinamiento de zonas verdes
  fr: permis de végétaliser
  it: adozione aree verdi, adotta un'aiuola, aree verdi in adozione
  nl: adoptiegroen, groenadoptie, zelfbeheer groen
  pl: adopcja zieleni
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
  broader: green adoption

waste collection point:
  de: Sammelstelle, Müllsammelstelle, Containerstandort, Containerstandplatz
  en: waste collection point
  es: puntos de recogida, áreas de aportación
  fr: point d'apport volontaire
  hu: szelektív gyűjtősziget
  it: punti di raccolta, punti di conferimento, ecopunti
  nl: inzamelpunt, aanbiedplaats, clusterplaats, aanbiedlocatie, inzamellocatie, containerlocatie
  pl: punkty zbiórki
  sl: ekološki otok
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
  broader: waste container

waste medicines:
  de: Altmedikamente
  en: unused medicines
  es: medicamentos caducados
  fr: médicaments périmés
  it: farmaci scaduti
  nl: oude medicijnen, vervallen geneesmiddelen
  pl: przeterminowane leki
  see: hazardous waste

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
