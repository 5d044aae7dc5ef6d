# Rivers, seas, waterworks and weather: narrow subjects of open data portals. See ../../compile.c.

waterfall:
  de: Wasserfall, Wasserfälle
  en: waterfall
  es: salto de agua
  fr: chute d'eau
  it: salto d'acqua
  nl: waterval
  pl: wodospad
  see: river

weir:
  de: Stauwehr, Wehranlage
  en: weir
  es: azud
  fr: seuil en rivière
  it: traversa fluviale
  nl: stuw
  pl: jaz
  broader: dam

fish ladder:
  de: Fischtreppe, Fischaufstiegsanlage
  en: fish ladder, fish pass
  es: escala de peces
  fr: passe à poissons
  it: scala di risalita
  nl: vistrap, vispassage
  pl: przepławka

estuary:
  de: Ästuar, Flussmündung
  en: estuary
  es: estuario, desembocadura
  fr: estuaire
  it: estuario
  nl: estuarium, riviermonding
  pl: estuarium, ujście rzeki
  see: river delta
  broader: water body

lagoon:
  de: Lagune, Haff
  en: lagoon
  es: albufera, laguna costera
  fr: lagune
  it: laguna
  nl: lagune
  pl: laguna
  broader: water body

fjord:
  de: Fjord
  en: fjord
  es: fiordo
  fr: fjord
  it: fiordo
  nl: fjord
  pl: fiord
  broader: water body

reef:
  de: Riff
  en: reef
  es: arrecife
  fr: récif
  it: barriera sottomarina
  nl: rif
  pl: rafa
  see: coral reef

mudflat:
  de: Wattfläche
  en: mudflat, tidal flat
  es: llanura mareal
  fr: vasière, estran
  it: piana di marea
  nl: wadplaat, slikken
  pl: równia pływowa
  see: Wadden Sea
  broader: wetland

Wadden Sea:
  de: Wattenmeer
  en: Wadden Sea
  es: mar de Frisia
  fr: mer des Wadden
  it: mare dei Wadden
  nl: Waddenzee
  pl: Morze Wattowe
  see: mudflat

salt marsh:
  de: Salzwiese
  en: salt marsh
  es: marisma
  fr: pré salé
  it: barena, palude salmastra
  nl: kwelder, schorren
  pl: słonawy, solnisko
  pt: sapal
  see: wetland
  broader: wetland

tributary:
  de: Nebenfluss
  en: tributary
  es: afluente
  fr: affluent
  it: affluente
  nl: zijrivier
  pl: dopływ
  broader: river

oxbow lake:
  de: Altarm, Altwasser
  en: oxbow lake
  es: meandro abandonado
  fr: bras mort
  it: lanca
  nl: dode rivierarm
  pl: starorzecze
  broader: lake

river discharge:
  bg: воден отток
  cs: průtok
  da: vandføring
  de: Abflussmenge, Durchfluss, Abfluss
  en: river discharge, streamflow, river flow
  es: caudal, aforos de ríos
  et: vooluhulk
  fi: virtaama
  fr: débit des cours d'eau
  hr: protok
  hu: vízhozam, vízhozamok
  it: portata fluviale, portata dei fiumi
  lt: debitas
  lv: caurplūdums
  nl: rivierafvoer, debiet
  pl: przepływ rzeki, przepływ wody
  pt: caudal, caudais
  sk: prietok
  sl: pretok
  sv: vattenföring, vattenflöde
  see: water level, gauging station, hydrology
  broader: hydrology

gauging station:
  de: Abflussmessstelle
  en: gauging station
  es: estaciones de aforo
  fr: station hydrométrique
  it: stazione idrometrica
  nl: debietmeetstation
  pl: stacja wodowskazowa
  see: river discharge, water level

low water:
  de: Niedrigwasser
  en: low water, low flow
  es: estiaje
  fr: étiage
  it: portata di magra
  nl: laagwater
  pl: niżówka
  see: drought
  broader: water level

storm surge:
  da: stormflod
  de: Sturmflut
  en: storm surge
  es: marejada ciclónica
  fr: submersion marine
  it: mareggiata
  nl: stormvloed
  pl: wezbranie sztormowe
  broader: flood

ocean current:
  de: Meeresströmung
  en: ocean current, sea current
  es: corriente marina
  fr: courant marin
  it: corrente marina
  nl: zeestroming
  pl: prąd morski
  broader: oceanography

salinity:
  de: Salzgehalt
  en: salinity
  es: salinidad
  fr: salinité
  it: salinità
  nl: zoutgehalte
  pl: zasolenie
  see: salinisation

salinisation:
  de: Versalzung
  en: salinisation
  es: salinización
  fr: salinisation
  it: salinizzazione
  nl: verzilting
  see: salinity

turbidity:
  de: Trübung
  en: turbidity
  es: turbidez
  fr: turbidité
  it: torbidità
  nl: troebelheid
  pl: mętność
  broader: water quality

water hardness:
  da: vandets hårdhed
  de: Wasserhärte
  en: water hardness
  es: dureza del agua
  fi: veden kovuus
  fr: dureté de l'eau
  hu: vízkeménység
  it: durezza dell'acqua
  nl: waterhardheid
  pl: twardość wody
  sv: vattenhårdhet
  see: drinking water
  broader: water quality

dissolved oxygen:
  de: Sauerstoffgehalt
  en: dissolved oxygen
  es: oxígeno disuelto
  fr: oxygène dissous
  it: ossigeno disciolto
  nl: zuurstofgehalte
  pl: tlen rozpuszczony
  see: oxygen
  broader: water quality

eutrophication:
  de: Eutrophierung
  en: eutrophication
  es: eutrofización
  fr: eutrophisation
  it: eutrofizzazione
  nl: eutrofiëring
  pl: eutrofizacja
  see: water quality
  broader: water pollution

acidification:
  de: Versauerung
  en: acidification
  es: acidificación
  fr: acidification
  it: acidificazione
  nl: verzuring
  pl: zakwaszenie

chlorophyll:
  de: Chlorophyll
  en: chlorophyll
  es: clorofila
  fr: chlorophylle
  it: clorofilla
  nl: chlorofyl
  pl: chlorofil
  see: algae

water tower:
  de: Wasserturm
  en: water tower
  es: torre de agua
  fr: château d'eau
  it: torre piezometrica
  nl: watertoren
  pl: wieża ciśnień
  broader: water supply

pumping station:
  de: Pumpwerk, Schöpfwerk
  en: pumping station
  es: estación de bombeo
  fr: station de pompage
  it: stazione di pompaggio, idrovora
  nl: gemaal, pompstation
  pl: przepompownia
  see: sewerage

retention basin:
  cs: retenční nádrž
  da: regnvandsbassin
  de: Rückhaltebecken, Regenrückhaltebecken
  en: retention basin
  es: tanque de tormentas
  fr: bassin de rétention
  it: vasca di laminazione, casse di espansione
  nl: retentiebekken, wachtbekken, bufferbekken, waterberging
  pl: zbiornik retencyjny
  see: stormwater
  see nl: bergbezinkbassin

cistern:
  de: Zisterne
  en: cistern
  es: aljibe
  fr: citerne d'eau
  it: cisterna d'acqua
  nl: regenput
  pl: zbiornik na deszczówkę
  see: stormwater, rainwater harvesting

sewage sludge:
  de: Klärschlamm
  en: sewage sludge
  es: lodos de depuradora
  fr: boues d'épuration
  it: fanghi di depurazione
  nl: zuiveringsslib
  pl: osady ściekowe
  see: wastewater
  broader: waste

desalination:
  de: Entsalzung
  en: desalination
  es: desalación, desaladora
  fr: dessalement
  it: dissalazione
  nl: ontzilting
  pl: odsalanie
  broader: water supply

water abstraction:
  de: Wasserentnahme
  en: water abstraction
  es: captación de agua
  fr: prélèvement d'eau
  it: prelievo idrico, derivazioni, captazioni
  nl: wateronttrekking, onttrekking, grondwaterwinning
  pl: pobór wody, ujęcia wody
  see: water consumption
  see it: concessioni idriche

water leak:
  de: Wasserleck
  en: water leak
  es: fuga de agua
  fr: fuite d'eau
  it: perdita d'acqua
  nl: waterlek
  pl: wyciek wody
  sv: vattenläcka
  see: water supply, burst pipe, water loss, water mains
  broader: water loss

water loss:
  de: Wasserverlust
  en: water loss
  es: pérdidas de agua
  fr: pertes d'eau
  it: perdite idriche
  nl: waterverlies
  pl: straty wody
  see: water leak, burst pipe

burst pipe:
  de: Rohrbruch
  en: burst pipe
  es: rotura de tubería
  fr: rupture de canalisation
  it: rottura tubazione
  nl: leidingbreuk
  pl: awaria wodociągowa
  see: water leak, water loss
  broader: water leak

dew point:
  de: Taupunkt
  en: dew point
  es: punto de rocío
  fr: point de rosée
  it: punto di rugiada
  nl: dauwpunt
  pl: punkt rosy

evaporation:
  de: Verdunstung
  en: evaporation
  es: evaporación
  fr: évaporation
  it: evaporazione
  nl: verdamping
  pl: parowanie
  see: evapotranspiration

evapotranspiration:
  de: Evapotranspiration
  en: evapotranspiration
  es: evapotranspiración
  fr: évapotranspiration
  it: evapotraspirazione
  nl: evapotranspiratie
  pl: ewapotranspiracja
  see: evaporation

wind direction:
  da: vindretning
  de: Windrichtung
  en: wind direction
  es: dirección del viento
  fi: tuulen suunta
  fr: direction du vent
  hu: szélirány
  it: direzione del vento
  nl: windrichting
  pl: kierunek wiatru
  sv: vindriktning
  see: wind, wind speed, wind gust
  broader: wind

snowmelt:
  de: Schneeschmelze
  en: snowmelt
  es: deshielo
  fr: fonte des neiges
  it: scioglimento della neve
  nl: sneeuwsmelt
  pl: roztopy

heavy rain:
  bg: проливен дъжд
  cs: přívalový déšť
  da: skybrud
  de: Starkregen
  el: ισχυρή βροχόπτωση
  en: heavy rain, cloudburst
  es: lluvia torrencial
  et: paduvihm
  fi: rankkasade
  fr: pluie intense
  ga: báisteach throm
  hr: obilna kiša
  hu: felhőszakadás
  it: nubifragio
  lt: liūtis
  lv: lietusgāze
  mt: xita qalila
  nl: wolkbreuk, hevige regen
  pl: ulewa, deszcz nawalny
  pt: chuva intensa
  ro: ploaie torențială
  sk: prívalový dážď
  sl: močan naliv
  sv: skyfall
  see: precipitation, heavy rain hazard map, flash flood
  broader: precipitation

heavy rain hazard map:
  de: Starkregenkarte, Starkregengefahrenkarte, Starkregengefahr
  en: heavy rain hazard map
  es: mapa de inundación pluvial
  fr: carte du ruissellement pluvial
  it: mappa allagamenti pluviali
  nl: wateroverlastkaart
  pl: mapa zagrożenia podtopieniami
  see: heavy rain, flood risk
  broader: flood mapping

rain gauge:
  de: Regenmesser, Niederschlagsmesser
  en: rain gauge
  es: pluviómetro
  fr: pluviomètre
  it: pluviometro
  nl: regenmeter
  pl: deszczomierz
  broader: measuring instrument

lightning strike:
  bg: мълния
  cs: blesk
  da: lyn
  de: Blitzeinschlag, Blitzschlag, ?Blitz
  el: κεραυνός
  en: lightning strike, lightning
  es: caída de rayos, ?rayos
  et: välk
  fi: salama
  fr: foudre
  ga: tintreach
  hu: villámlás, villám, villámok
  it: fulmine, fulmini
  lt: žaibas
  lv: zibens
  mt: sajjetti
  nl: bliksem, blikseminslag
  pl: piorun, wyładowania atmosferyczne
  pt: relâmpago, ?raios
  ro: fulger, fulgere
  sk: blesk
  sl: strela
  sv: blixt
  see: storm, hurricane, hail, thunderstorm, tornado

cold wave:
  de: Kältewelle
  en: cold wave, cold spell
  es: ola de frío
  fr: vague de froid
  it: ondata di freddo
  nl: koudegolf
  pl: fala mrozów
  see: cold weather
  broader: weather

tropical night:
  de: Tropennacht
  en: tropical night
  es: noche tropical
  fr: nuit tropicale
  it: notte tropicale
  nl: tropennacht
  pl: noc tropikalna
  see: hot day

soil temperature:
  de: Bodentemperatur
  en: soil temperature
  es: temperatura del suelo
  fr: température du sol
  it: temperatura del suolo
  nl: bodemtemperatuur
  pl: temperatura gleby
  broader: temperature

growing season:
  de: Vegetationsperiode
  en: growing season
  es: periodo vegetativo
  et: vegetatsiooniperiood
  fi: kasvukausi, kasvukauden
  fr: saison de végétation
  ga: séasúr fáis
  hr: vegetacijsko razdoblje
  hu: vegetációs időszak
  it: stagione vegetativa
  lt: vegetacijos laikotarpis
  lv: veģetācijas periods
  nl: groeiseizoen
  pl: okres wegetacyjny
  ro: perioadă de vegetație
  sk: vegetačné obdobie
  sl: rastna doba
  sv: växtsäsong
  see: plant phenology

sunrise:
  de: Sonnenaufgang
  en: sunrise
  es: amanecer
  fr: lever du soleil
  it: sorgere del sole
  lt: saulėtekis
  lv: saullēkts
  nl: zonsopgang
  pl: wschód słońca
  see: solar radiation

sunset:
  de: Sonnenuntergang
  en: sunset
  es: puesta de sol
  fr: coucher du soleil
  it: tramonto
  nl: zonsondergang
  pl: zachód słońca

cold air corridor:
  de: Kaltluftschneise, Frischluftschneise
  en: cold air corridor
  es: corredor de ventilación
  fr: couloir de ventilation
  it: corridoio di ventilazione
  nl: ventilatiecorridor
  pl: korytarz przewietrzania
  see: urban climate

tsunami:
  de: Tsunami
  en: tsunami
  es: tsunami, maremoto
  fr: tsunami
  it: tsunami, maremoto
  nl: tsunami
  pl: tsunami
  broader: natural disaster

sandbank:
  de: Sandbank
  en: sandbank
  es: banco de arena
  fr: banc de sable
  it: banco di sabbia
  nl: zandbank
  pl: mielizna

groyne:
  de: Buhnenfeld
  en: groyne
  es: espigón
  fr: épi de protection
  it: pennello costiero
  nl: strandhoofd
  pl: ostroga brzegowa
  broader: coastal protection

beach nourishment:
  de: Sandvorspülung
  en: beach nourishment
  es: regeneración de playas
  fr: rechargement de plage
  it: ripascimento
  nl: zandsuppletie
  pl: refulacja
  broader: coastal protection

continental shelf:
  de: Festlandsockel
  en: continental shelf
  es: plataforma continental
  fr: plateau continental
  it: piattaforma continentale
  nl: continentaal plat
  pl: szelf kontynentalny

territorial waters:
  de: Hoheitsgewässer, Küstenmeer
  en: territorial waters
  es: mar territorial
  fr: eaux territoriales
  it: acque territoriali
  nl: territoriale zee
  pl: morze terytorialne
  see: exclusive economic zone

exclusive economic zone:
  de: ausschließliche Wirtschaftszone
  en: exclusive economic zone
  es: zona económica exclusiva
  fr: zone économique exclusive
  it: zona economica esclusiva
  nl: exclusieve economische zone
  pl: wyłączna strefa ekonomiczna
  see: territorial waters

riverbed:
  de: Flussbett, Gewässersohle
  en: riverbed
  es: cauce
  fr: lit mineur
  it: alveo fluviale
  nl: rivierbedding
  pl: koryto rzeki
  see: river

meander:
  de: Mäander
  en: meander
  es: meandro
  fr: méandre
  it: meandro
  nl: meander
  pl: meander

groundwater recharge:
  de: Grundwasserneubildung
  en: groundwater recharge
  es: recarga de acuíferos
  fr: recharge des nappes
  it: ricarica della falda
  nl: grondwateraanvulling
  pl: zasilanie wód podziemnych
  broader: groundwater

water balance:
  de: Wasserbilanz, Wasserhaushalt
  en: water balance
  es: balance hídrico
  fr: bilan hydrique
  it: bilancio idrico
  nl: waterbalans
  pl: bilans wodny
  broader: hydrology

water reuse:
  de: Wasserwiederverwendung
  en: water reuse, reclaimed water
  es: agua regenerada
  fr: réutilisation des eaux usées
  it: riuso delle acque
  nl: waterhergebruik
  pl: ponowne wykorzystanie wody
  see: wastewater treatment

sewer overflow:
  de: Mischwasserentlastung, Regenüberlauf
  en: sewer overflow
  es: aliviadero
  fr: déversoir d'orage
  it: scolmatore
  nl: riooloverstort
  pl: przelew burzowy
  broader: sewerage

rain garden:
  de: Regengarten
  en: rain garden
  es: jardín de lluvia
  fr: jardin de pluie
  it: giardino della pioggia
  nl: regentuin
  pl: ogród deszczowy
  see de: Versickerungsmulde
  broader: green infrastructure

hot spring:
  de: Thermalquelle
  el: θερμές πηγές, ιαματικές πηγές
  en: hot spring, hot springs
  es: manantial termal
  fr: source thermale
  it: sorgente termale
  nl: warmwaterbron
  pl: gorące źródła
  see: spa, sauna, massage

black ice:
  bg: поледица, заледяване
  cs: ledovka, náledí, ledovek
  da: isglat, glatføre
  de: Blitzeis, Glatteis, Eisglätte
  el: πάγος στο οδόστρωμα
  en: black ice
  es: placas de hielo, hielo en la calzada
  et: jäide, kiilasjää, libedus
  fi: liukkaus
  fr: verglas
  ga: oighear dubh
  hr: poledica, led na cesti
  hu: jeges út, síkosság
  it: ghiaccio nero
  lt: plikledis, plikledžio, plikšala
  lv: apledojis ceļš, apledojums
  nl: ijzel, gladheid
  pl: gołoledź
  pt: gelo na estrada
  ro: polei
  sk: poľadovica
  sl: poledica
  sv: isgata, ishalka, halka
  see: frost, freezing rain

freezing rain:
  de: Eisregen
  en: freezing rain
  es: lluvia engelante
  fr: pluie verglaçante
  hu: ónos eső
  it: gelicidio
  lt: lijundra
  nl: ijsregen
  pl: marznący deszcz
  see: black ice, frost
  broader: precipitation

sleet:
  da: slud
  de: Schneeregen
  en: sleet
  es: aguanieve
  fr: neige fondue
  it: nevischio
  nl: natte sneeuw
  pl: deszcz ze śniegiem
  broader: precipitation

blizzard:
  de: Schneesturm
  en: blizzard, snowstorm
  es: ventisca
  fr: tempête de neige
  it: bufera di neve
  lv: sniegputenis
  nl: sneeuwstorm
  pl: śnieżyca
  broader: storm

wind chill:
  de: gefühlte Temperatur
  en: wind chill, apparent temperature
  es: sensación térmica
  fr: température ressentie
  it: temperatura percepita
  nl: gevoelstemperatuur
  pl: temperatura odczuwalna
  broader: temperature

Saharan dust:
  de: Saharastaub
  en: Saharan dust
  es: polvo sahariano, calima
  fr: poussières sahariennes
  it: polvere sahariana
  nl: Saharastof
  pl: pył saharyjski
  broader: particulate matter

aerosol:
  de: Aerosol
  en: aerosol
  es: aerosol
  fr: aérosol
  it: aerosol
  nl: aerosol
  pl: aerozol

northern lights:
  de: Polarlicht
  en: northern lights, aurora borealis
  es: aurora boreal
  fr: aurore boréale
  it: aurora boreale
  nl: noorderlicht
  pl: zorza polarna

solar eclipse:
  de: Sonnenfinsternis
  en: solar eclipse
  es: eclipse solar
  fr: éclipse solaire
  it: eclissi solare
  nl: zonsverduistering
  pl: zaćmienie słońca
