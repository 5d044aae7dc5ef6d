# Sport, leisure and tourism: narrow subjects of open data portals.
# See ../../compile.c.

table tennis:
  de: Tischtennis
  en: table tennis, ping-pong
  es: tenis de mesa
  fr: tennis de table
  it: tennistavolo
  nl: tafeltennis
  pl: tenis stołowy
  ro: ping-pong
  see: table tennis table
  broader: ball sports

table tennis table:
  de: Tischtennisplatte
  en: table tennis table
  es: mesa de ping-pong
  fr: table de ping-pong
  it: tavolo da ping pong
  nl: pingpongtafel, tafeltennistafel
  pl: stół do ping-ponga
  see: table tennis
  broader: sports equipment

chess:
  de: Schach
  en: chess
  es: ajedrez
  fr: jeu d'échecs
  it: scacchi
  nl: schaken
  pl: szachy
  broader: board game

boules:
  de: Boule
  en: boules, petanque
  es: petanca
  fr: pétanque
  it: bocce
  nl: petanque, jeu de boules
  pl: petanka
  see: boules court
  broader: ball sports

boules court:
  de: Bouleplatz
  en: boules court
  es: pista de petanca
  fr: boulodrome
  it: bocciodromo
  nl: petanquebaan, petanqueveld
  pl: bulodrom
  see: boules
  broader: sports ground

bowling:
  de: Bowling
  en: bowling
  es: bolera
  fr: bowling
  it: bowling
  nl: bowlingbaan
  pl: kręgielnia
  see: skittles

skittles:
  de: Kegelbahn, Kegeln
  en: skittles
  es: bolos tradicionales
  fr: jeu de quilles
  it: birilli
  nl: kegelbaan
  pl: kręgle klasyczne
  see: bowling
  broader: bowling

martial arts:
  de: Kampfsport
  en: martial arts
  es: artes marciales
  fr: arts martiaux
  it: arti marziali
  nl: vechtsport
  pl: sztuki walki
  broader: sport

judo:
  de: Judo
  en: judo
  es: judo
  fr: judo
  it: judo
  nl: judo
  pl: judo
  broader: martial arts

gymnastics:
  bg: гимнастика
  de: Gymnastik
  en: gymnastics
  es: gimnasia artística
  et: võimlemine, võimlemise
  fr: gymnastique
  hr: gimnastika
  it: ginnastica
  nl: gymnastiek
  pl: gimnastyka
  see: physical activity
  broader: sport

yoga:
  de: Yoga
  en: yoga
  es: yoga
  fr: yoga
  it: yoga
  nl: yoga
  pl: joga
  broader: physical activity

ice hockey:
  de: Eishockey
  en: ice hockey
  es: hockey sobre hielo
  fr: hockey sur glace
  it: hockey su ghiaccio
  lv: hokejs
  nl: ijshockey
  pl: hokej na lodzie
  broader: winter sports

baseball:
  de: Baseball
  en: baseball
  es: béisbol
  fr: baseball
  it: baseball
  nl: honkbal
  pl: baseball
  broader: ball sports

beach volleyball:
  de: Beachvolleyball
  en: beach volleyball
  es: vóley playa
  fr: beach-volley
  it: beach volley
  nl: beachvolleybal
  pl: siatkówka plażowa
  broader: volleyball

padel:
  da: padel
  de: Padel
  en: padel
  es: pádel
  et: padel
  fi: padel
  fr: padel
  hu: padel
  it: padel
  lt: padelis
  mt: padel
  nl: padel
  pl: padel
  pt: padel
  sv: padel
  see: padel court, basketball game, volleyball, tennis, handball, tennis court, badminton, rugby
  broader: ball sports

padel court:
  de: Padelplatz
  en: padel court
  es: pistas de pádel, pista de pádel
  fr: terrain de padel
  it: campo da padel
  nl: padelbaan
  pl: kort do padla
  see: padel
  broader: sports ground

archery:
  de: Bogenschießen
  en: archery
  es: tiro con arco
  fr: tir à l'arc
  it: tiro con l'arco
  nl: boogschieten
  pl: łucznictwo
  broader: sport

shooting range:
  de: Schießstand
  en: shooting range
  es: campo de tiro
  fr: stand de tir
  it: poligono di tiro
  nl: schietbaan
  pl: strzelnica
  broader: sports facility

triathlon:
  de: Triathlon
  en: triathlon
  es: triatlón
  fr: triathlon
  it: triathlon
  nl: triatlon
  pl: triathlon
  broader: sport

velodrome:
  de: Radrennbahn
  en: velodrome
  es: velódromo
  fr: vélodrome
  it: velodromo
  nl: wielerbaan
  pl: tor kolarski
  broader: sports facility

racecourse:
  de: Pferderennbahn
  en: racecourse
  es: hipódromo
  fr: hippodrome
  it: ippodromo
  nl: paardenrenbaan
  pl: tor wyścigów konnych
  see: horse racing
  broader: sports facility

horse racing:
  de: Pferderennen
  en: horse racing
  es: carreras de caballos
  fr: courses hippiques
  it: corse ippiche
  nl: paardenrennen
  pl: wyścigi konne
  see: racecourse
  broader: sport

motorsport:
  de: Motorsport
  en: motorsport
  es: deportes de motor
  fr: sport automobile
  it: sport motoristici
  nl: autosport
  pl: sporty motorowe
  see: race track
  broader: sport

cross-country skiing:
  de: Langlauf
  en: cross-country skiing
  es: esquí de fondo
  fr: ski de fond
  it: sci di fondo
  nl: langlaufen
  pl: narciarstwo biegowe
  see: cross-country ski trail
  broader: skiing

cross-country ski trail:
  de: Loipe
  en: cross-country ski trail
  es: pista de esquí de fondo
  fi: latu, ladut
  fr: piste de ski de fond
  it: pista di fondo
  nl: langlaufloipe
  pl: trasa narciarstwa biegowego
  sv: skidspår
  see: cross-country skiing, winter sports, skiing, ski slope, snowboarding, ice rink, ski resort, ice skating

sledging:
  de: Rodeln, Rodelbahn
  en: sledging, tobogganing
  es: trineo
  fr: luge
  it: slittino
  nl: rodelbaan
  pl: saneczkarstwo
  broader: winter sports

paragliding:
  de: Gleitschirmfliegen
  en: paragliding
  es: parapente
  fr: parapente
  it: parapendio
  nl: parapente
  pl: paralotniarstwo
  broader: sport

minigolf:
  de: Minigolf
  en: minigolf, crazy golf
  es: minigolf
  fr: minigolf
  it: minigolf
  nl: midgetgolf, minigolf
  pl: minigolf
  broader: sports facility

indoor pool:
  de: Hallenbad, Hallenbäder, Schwimmhalle
  en: indoor pool
  es: piscina cubierta
  fr: piscine couverte
  it: piscina coperta
  nl: binnenzwembad, binnenbad, overdekt zwembad
  pl: pływalnia kryta, baseny kryte
  see: swimming pool
  broader: swimming pool

paddling pool:
  de: Planschbecken
  en: paddling pool
  es: piscina infantil
  fr: pataugeoire
  it: piscina per bambini
  nl: pierenbad
  pl: brodzik dla dzieci
  broader: swimming pool

artificial turf:
  de: Kunstrasen
  en: artificial turf
  es: césped artificial
  fr: gazon synthétique
  it: erba sintetica
  nl: kunstgras
  pl: sztuczna murawa

changing room:
  de: Umkleide
  en: changing room
  es: vestuarios
  fr: vestiaire
  it: spogliatoio
  nl: kleedkamer
  pl: szatnia

sports federation:
  de: Sportverband
  en: sports federation
  es: federación deportiva
  fr: fédération sportive
  it: federazione sportiva
  nl: sportbond, sportfederatie
  pl: związek sportowy
  sk: športový zväz
  see: sports club

sporting event:
  de: Sportveranstaltung
  en: sporting event
  es: evento deportivo
  fr: manifestation sportive
  it: manifestazione sportiva
  nl: sportevenement
  pl: impreza sportowa, zawody sportowe
  see: tournament
  broader: event

referee:
  de: Schiedsrichter
  en: referee
  es: árbitro deportivo
  fr: arbitre sportif
  it: arbitro sportivo
  nl: scheidsrechter
  pl: sędzia sportowy

medal:
  de: Medaille
  en: medal
  es: medalla
  fr: médaille
  it: medaglia
  nl: medaille
  pl: medal
  see: award
  broader: award

doping:
  de: Doping
  en: doping
  es: dopaje
  fr: dopage
  it: doping
  nl: doping
  pl: doping

Paralympics:
  de: Paralympics
  en: Paralympics
  es: paralímpico
  fr: paralympique
  it: paralimpico
  nl: Paralympische Spelen
  pl: paraolimpiada
  see: disability sport
  broader: sports competition

disability sport:
  de: Behindertensport
  en: disability sport
  es: deporte adaptado
  fr: handisport
  it: sport per disabili
  nl: gehandicaptensport
  pl: sport niepełnosprawnych
  see: Paralympics
  broader: sport

scouting movement:
  de: Pfadfinder
  en: scouting movement, scouts
  es: escultismo
  fr: scoutisme
  it: scautismo
  nl: padvinders, scouting, scouts
  pl: harcerstwo, harcerze
  broader: youth organisation

nature trail:
  de: Naturlehrpfad, Lehrpfad
  en: nature trail
  es: sendero interpretativo
  fr: sentier de découverte
  it: sentiero natura
  nl: natuurpad
  pl: ścieżka przyrodnicza, ścieżka dydaktyczna
  broader: hiking

excursion:
  bg: екскурзии
  cs: výlety
  da: udflugt
  de: Ausflug, Tagesausflug
  el: εκδρομή
  en: excursion, day trip
  es: excursión de un día
  fr: excursion
  hr: izlet
  hu: kirándulás
  it: gita di un giorno
  nl: daguitstap, uitstapje
  pl: wycieczka
  sk: výlet
  sl: izlet
  sv: utflykt
  see: sights, travel agency, tour operator, vacation, package holiday, tourism

boat trip:
  de: Bootsfahrt, Schiffsrundfahrt
  en: boat trip
  es: paseo en barco
  fr: promenade en bateau
  it: gita in barca
  nl: rondvaart
  pl: rejs wycieczkowy
  broader: excursion

foreign tourists:
  de: ausländische Gäste
  en: foreign tourists
  es: turistas extranjeros
  fr: touristes étrangers
  it: turisti stranieri
  nl: buitenlandse toeristen
  pl: turyści zagraniczni
  see: origin of tourists
  broader: tourism

tourist spending:
  de: Tourismusausgaben
  en: tourist spending
  es: gasto turístico
  fr: dépenses touristiques
  it: spesa turistica
  nl: toeristische bestedingen
  pl: wydatki turystów
  broader: tourism

hotel beds:
  de: Gästebetten, Hotelbetten
  en: hotel beds, bed places
  es: plazas hoteleras
  fr: lits touristiques
  it: posti letto alberghieri
  nl: hotelbedden
  pl: miejsca noclegowe
  see: lodging, hotel rooms

wine tourism:
  de: Weintourismus
  en: wine tourism
  es: enoturismo
  fr: œnotourisme
  it: enoturismo
  nl: wijntoerisme
  pl: enoturystyka
  see: wine route
  broader: tourism

wine route:
  de: Weinstraße
  en: wine route
  es: ruta del vino
  fr: route des vins
  it: strada del vino
  nl: wijnroute
  pl: szlak winny
  see: wine tourism
  broader: tourist route

seaside resort:
  de: Seebad, Badeort
  en: seaside resort
  es: localidad balnearia
  fr: station balnéaire
  it: località balneare
  nl: badplaats
  pl: kurort nadmorski
  broader: tourist destination

holiday village:
  de: Feriendorf, Ferienpark
  en: holiday village
  es: complejo vacacional
  fr: village de vacances
  it: villaggio turistico
  nl: vakantiepark
  pl: ośrodek wypoczynkowy
  broader: lodging

beer garden:
  de: Biergarten
  en: beer garden
  es: cervecería al aire libre
  fr: brasserie en plein air
  it: birreria all'aperto
  nl: biertuin
  pl: ogródek piwny, ogródki piwne
  see: pavement café
  broader: restaurant

luggage storage:
  de: Gepäckaufbewahrung
  en: luggage storage, left luggage
  es: consigna de equipaje
  fr: consigne à bagages
  it: deposito bagagli
  nl: bagagedepot
  pl: przechowalnia bagażu

futsal:
  de: Futsal, Hallenfußball
  en: futsal
  es: fútbol sala
  fr: futsal
  it: calcio a cinque, calcetto
  nl: zaalvoetbal
  pl: futsal
  broader: football

water polo:
  de: Wasserball
  en: water polo
  es: waterpolo
  fr: water-polo
  it: pallanuoto
  mt: waterpolo
  nl: waterpolo
  pl: piłka wodna
  broader: water sports

weightlifting:
  de: Gewichtheben
  en: weightlifting
  es: halterofilia
  fr: haltérophilie
  it: sollevamento pesi
  nl: gewichtheffen
  pl: podnoszenie ciężarów
  broader: sport

orienteering race:
  de: Orientierungslauf
  en: orienteering race
  es: carrera de orientación
  fr: course d'orientation
  it: corsa di orientamento
  nl: oriëntatieloop
  pl: bieg na orientację
  broader: sport

billiards:
  de: Billard
  en: billiards
  es: billar
  fr: billard
  it: biliardo
  nl: biljart
  pl: bilard
  see en: snooker

ski jump:
  de: Skisprungschanze, Skispringen
  en: ski jump
  es: salto de esquí
  fr: saut à ski
  it: salto con gli sci
  nl: skischans
  pl: skocznia narciarska
  broader: winter sports

via ferrata:
  cs: ferrata
  de: Klettersteig
  en: via ferrata
  es: vía ferrata
  fr: via ferrata
  it: via ferrata
  nl: via ferrata
  pl: via ferrata
  sk: ferrata
  see: climbing, mountaineering, climbing wall
  broader: climbing

sports coach:
  de: Übungsleiter
  en: sports coach
  es: entrenador deportivo
  et: treener
  fr: entraîneur sportif
  it: allenatore
  lt: treneris
  lv: treneris
  nl: sporttrainer
  pl: trener sportowy
  see: sport, athlete

club members:
  de: Vereinsmitglieder
  en: club members
  es: socios de clubes
  fr: licenciés sportifs
  it: tesserati
  nl: clubleden
  pl: członkowie klubów
  see: sports licence
  see es: abonados

cruise passengers:
  de: Kreuzfahrtpassagiere
  en: cruise passengers
  es: pasajeros de cruceros, cruceristas
  fr: croisiéristes
  it: crocieristi
  nl: cruisepassagiers
  pl: pasażerowie wycieczkowców
  see: cruise ship
  broader: passenger

business tourism:
  de: Geschäftstourismus
  en: business tourism
  es: turismo de negocios
  fr: tourisme d'affaires
  it: turismo d'affari
  nl: zakelijk toerisme
  pl: turystyka biznesowa
  broader: tourism

cycle tourism:
  de: Radtourismus
  en: cycle tourism
  es: cicloturismo
  fr: cyclotourisme
  it: cicloturismo
  nl: fietstoerisme
  pl: turystyka rowerowa
  broader: cycling

ecotourism:
  de: Ökotourismus
  en: ecotourism
  es: ecoturismo
  fr: écotourisme
  it: ecoturismo
  nl: ecotoerisme
  pl: ekoturystyka
  broader: tourism

nudist:
  de: FKK
  en: nudist, nudism
  es: nudismo, nudista
  fr: nudisme
  it: nudismo, nudista
  nl: naturisme
  pl: naturyzm
  see nl: naaktstrand
