# Sport, tourism and culture: narrow subjects of open data portals. See ../../compile.c.

place of worship:
  bg: молитвен дом
  cs: modlitebna
  de: Gotteshaus, Gotteshäuser, Gebetshaus
  el: χώρος λατρείας
  en: place of worship
  es: lugar de culto, lugares de culto, centros de culto
  et: pühakoda
  fr: lieu de culte
  hr: bogomolja
  hu: imahely
  it: luogo di culto
  lt: maldos namai
  lv: dievnams
  nl: gebedshuis, gebedshuizen
  pl: miejsce kultu, świątynia
  pt: local de culto
  ro: lăcaș de cult
  sk: modlitebňa
  sl: verski objekt
  sv: gudstjänstlokal
  see: religion, church, monastery, church service, parish, mosque, religious community, cathedral

parish:
  cs: farnost
  da: sogn
  de: Pfarrei, Kirchengemeinde, Kirchengemeinden
  en: parish
  es: parroquia
  et: kogudus
  fi: seurakunta
  fr: paroisse
  hr: župa
  it: parrocchia, parrocchie
  lt: parapija
  lv: draudze
  mt: parroċċa
  nl: parochie
  pl: parafia
  sk: farnosť
  sl: župnija
  see: church, religion, monastery, church service, mosque, religious community, place of worship, diocese

mosque:
  da: moské
  de: Moschee
  en: mosque
  es: mezquita
  fi: moskeija
  fr: mosquée
  it: moschea
  nl: moskee
  pl: meczet
  pt: mesquita
  ro: moschee
  sv: moské
  see: religion, church, monastery, church service, parish, religious community, place of worship
  broader: place of worship

funfair:
  de: Kirmes, Jahrmarkt, Rummel
  en: funfair
  es: feria de atracciones, atracciones de feria
  fr: fête foraine
  it: luna park
  nl: kermis, foor
  pl: wesołe miasteczko
  see: festival, carnival, amusement park, circus, merry-go-round
  broader: festival
  see es: casetas de feria
  see pl: jarmarki, jarmark

bakery:
  bg: пекарна, хлебар, хлебарница
  cs: pekárna, pekař, pekařství
  da: bageri, bager
  de: Bäckerei, Bäcker
  el: αρτοποιείο, φούρνος
  en: bakery, baker
  es: panadería, panadero, tahona
  et: pagar, pagariäri
  fi: leipomo, leipuri
  fr: boulangerie, boulanger
  ga: bácús, báicéir
  hr: pekarnica, pekara
  hu: pékség, pék
  it: panificio, panetteria, fornaio, panifici
  lt: kepykla, kepėjas
  lv: maiznīca, maiznieks
  mt: furnar
  nl: bakker, bakkerij
  pl: piekarnia, piekarz
  pt: padaria, padeiro
  ro: brutărie
  sk: pekáreň, pekár, pekárstvo
  sl: pekarna, pek
  sv: bageri, bagare
  see: bread, shop, flour, cake, pastry shop
  broader: shop
  see de: Brötchen kaufen, Brot kaufen
  see es: comprar pan
  see pl: kupić chleb
  see en: buy bread
  see fr: acheter du pain
  see it: comprare il pane
  see nl: brood kopen

butcher:
  cs: řeznictví
  da: slagter
  de: Metzgerei, Fleischerei, Metzger, Schlachterei
  el: κρεοπωλείο, χασάπικο
  en: butcher, butcher's shop
  es: carnicería, carnicero
  et: lihapood, lihapoe
  fi: lihakauppa
  fr: boucherie, boucher
  ga: búistéir, búistéirí
  hr: mesnica
  hu: hentes, húsbolt
  it: macelleria, macellaio
  lt: mėsinė
  mt: biċċier
  nl: slager, slagerij, beenhouwer, beenhouwerij
  pl: sklep mięsny, rzeźnik
  pt: talho, açougue
  ro: măcelărie
  sk: mäsiarstvo
  sl: mesnica
  sv: köttbutik, slaktare
  see: meat, shop, slaughterhouse, pork, beef, cured meats, sausage, ham
  broader: shop

pub:
  de: Kneipe, Kneipen
  en: pub
  es: bares
  fr: bistrot
  it: bar
  nl: café, cafés, kroeg
  pl: pub, knajpa, knajpy
  see: restaurant, nightlife, café, nightclub, bar, hospitality industry, food and drink establishments
  broader: bar

shopping street:
  bg: търговска улица
  cs: nákupní ulice
  da: handelsgade
  de: Einkaufsstraße, Geschäftsstraßen, Einkaufsmeile, Shoppingmeile
  el: εμπορικός δρόμος
  en: shopping street, high street
  es: calle comercial
  et: ostutänav
  fi: ostoskatu
  fr: rue commerçante
  ga: sráid siopadóireachta
  hr: trgovačka ulica
  hu: bevásárlóutca
  it: via commerciale, via dello shopping, strada commerciale
  lt: prekybos gatvė
  lv: iepirkšanās iela
  mt: triq kummerċjali
  nl: winkelstraat
  pl: ulica handlowa, deptak handlowy
  pt: rua comercial
  ro: stradă comercială
  sk: nákupná ulica
  sl: nakupovalna ulica
  sv: shoppinggata
  see: shop, retail, shopping centre, department store, footfall

sandpit:
  bg: пясъчник за деца
  cs: pískoviště
  de: Sandkasten, Sandkiste, Sandkästen, Buddelkasten, Buddelkiste
  el: αμμοδόχος
  en: sandpit
  es: arenero
  fr: ?bac à sable
  ga: poll gainimh
  hr: dječji pješčanik
  hu: homokozó
  it: sabbiera
  lt: smėlio dėžė
  lv: smilšu kaste
  mt: kaxxa tar-ramel
  nl: zandbak
  pl: ?piaskownica, piaskownice, piaskownica dla dzieci
  pt: caixa de areia
  ro: groapă cu nisip
  sk: pieskovisko
  see: playground
  broader: play equipment

play equipment:
  de: Spielgerät
  en: play equipment
  es: juegos infantiles
  fr: jeux pour enfants
  it: attrezzature ludiche
  nl: speeltoestel, speelobject
  pl: urządzenia zabawowe
  sl: igrala
  see: playground

kickabout area:
  de: Bolzplatz
  en: kickabout area
  es: cancha de barrio
  fr: city-stade
  it: campetto
  nl: trapveld, trapveldjes
  pl: boisko osiedlowe
  see: sports ground
  broader: sports ground

outdoor gym:
  bg: фитнес на открито
  cs: venkovní posilovna
  da: udendørs fitness
  de: Outdoor-Fitness, Trimmgeräte
  el: υπαίθριο γυμναστήριο
  en: outdoor gym
  es: circuito biosaludable, aparatos biosaludables, biosaludables, circuitos biosaludables
  et: välijõusaal, välijõusaali
  fi: ulkokuntosali
  fr: aire de fitness
  hr: vanjska teretana
  hu: szabadtéri fitneszpark
  it: palestra all'aperto, aree fitness
  lt: lauko treniruokliai
  lv: āra trenažieri
  nl: buitenfitness, fitnesstoestellen, beweegtuin
  pl: siłownia plenerowa, siłownia zewnętrzna
  sk: vonkajšia posilňovňa
  sl: zunanji fitnes
  sv: utegym
  see: gym, fitness trail, calisthenics
  see de: Fitnessgeräte
  broader: sports facility

calisthenics:
  de: Calisthenics
  en: calisthenics
  es: calistenia
  fr: callisthénie
  it: calisthenics
  nl: calisthenics
  pl: kalistenika
  see: outdoor gym
  broader: physical activity

fitness trail:
  de: Trimm-dich-Pfad, Fitnessparcours
  en: fitness trail
  fr: parcours de santé
  it: percorso vita
  nl: trimpiste, fitometer, trimpistes
  pl: ścieżka zdrowia
  see: outdoor gym, gym, running route
  broader: outdoor gym

running route:
  cs: běžecká trasa
  da: løberute
  de: Laufstrecke, Joggingstrecke
  en: running route
  es: circuito de running
  et: jooksurada
  fr: parcours de course
  hu: futópálya
  it: percorsi running
  nl: loopparcours, looproute, looppiste, hardlooproute, loopfaciliteiten, looppistes, Finse piste
  pl: trasa biegowa, ścieżki biegowe, trasy biegowe
  sk: bežecká trať
  sl: tekaška pot
  sv: motionsspår
  see: running, running track, marathon, athletics, half marathon, fitness trail

running track:
  de: Laufbahn
  en: running track, athletics track
  es: pista de atletismo
  fr: piste d'athlétisme
  it: pista di atletica
  nl: atletiekbaan
  pl: bieżnia
  see: running route
  broader: sports facility

tennis court:
  bg: тенис корт
  cs: tenisový kurt
  da: tennisbane
  de: Tennisplatz, Tennisplätze
  en: tennis court
  es: pista de tenis
  fr: court de tennis, terrain de tennis
  hr: teniski teren
  hu: teniszpálya
  it: campo da tennis
  nl: tennisveld, tennisbaan
  pl: kort tenisowy, korty, kort
  ro: teren de tenis
  sk: tenisový kurt
  sl: tenis igrišče
  see: ball sports, basketball game, volleyball, tennis, handball, badminton, padel, rugby
  broader: sports ground

golf course:
  de: Golfplatz, Golfplätze
  en: golf course
  es: campo de golf
  fr: terrain de golf
  it: campo da golf
  nl: golfbaan
  pl: pole golfowe
  see: sports facility, golf
  broader: sports facility

riding school:
  cs: jízdárna, jízdáren
  da: rideskole, ridecenter, ridecentre
  de: Reitschule, Reitstall, Reiterhof
  en: riding school
  es: centro ecuestre, escuela de equitación, picadero
  fi: ratsastuskoulu
  fr: centre équestre
  hu: lovarda
  it: maneggio
  nl: manege
  pl: stadnina
  sv: ridskola
  see: horse, horse riding

viewpoint:
  de: Aussichtspunkt
  en: viewpoint
  es: mirador
  fr: belvédère
  it: punto panoramico, belvedere
  nl: uitkijkpunt
  pl: punkt widokowy
  see: sights, observation tower
  broader: sights

observation tower:
  de: Aussichtsturm
  en: observation tower
  es: torre mirador
  fr: tour d'observation
  it: torre panoramica
  nl: uitkijktoren
  pl: wieża widokowa
  see: viewpoint
  broader: viewpoint

mountain hut:
  de: Berghütte
  en: mountain hut
  es: refugio de montaña
  fr: refuge de montagne
  it: rifugio alpino, rifugi
  nl: berghut
  pl: schronisko górskie
  pt: refúgio de montanha
  ro: cabană montană
  see: mountain, hiking, hill, mountain peak, Alps, hikers' shelter
  broader: lodging

youth hostel:
  de: Jugendherberge, Hostel
  en: youth hostel
  es: albergue juvenil
  fr: auberge de jeunesse
  it: ostello
  nl: jeugdherberg, hostel
  pl: schronisko młodzieżowe, hostel
  see: hotel, lodging, hostel, guest house, hotel rooms
  broader: hostel

guest house:
  bg: къща за гости
  cs: penzion
  da: bed and breakfast
  de: Gästezimmer, Gästehaus, Privatzimmer, Fremdenzimmer
  el: ξενώνας
  en: guest house, bed and breakfast, B&B
  es: casa de huéspedes, hostal
  fi: aamiaismajoitus
  fr: chambre d'hôtes
  ga: leaba agus bricfeasta
  hr: pansion
  hu: panzió, vendégház
  it: affittacamere, bed and breakfast, B&B
  lt: svečių namai
  lv: viesu nams, viesu māja
  mt: guest house
  nl: gastenkamer, bed and breakfast, ?pension
  pl: pensjonat, pokoje gościnne, kwatery prywatne
  pt: ?pensão
  ro: pensiune turistică, pensiuni
  sk: penzión
  sl: penzion
  sv: bed and breakfast
  see: hotel, lodging, holiday home, hostel, hotel rooms, youth hostel, non-hotel accommodation
  broader: lodging

length of tourist stay:
  de: Aufenthaltsdauer der Gäste, ?Aufenthaltsdauer
  en: length of tourist stay, ?length of stay
  es: estancia media de turistas, ?estancia media
  fr: durée du séjour touristique, ?durée de séjour
  it: permanenza media
  nl: verblijfsduur van toeristen, ?verblijfsduur
  pl: długość pobytu turystów, ?długość pobytu
  see: overnight stays, tourism

tourist arrivals:
  bg: пристигания на туристи
  cs: návštěvnost ubytovacích zařízení, příjezdy turistů, počet turistů
  da: turistankomster
  de: Gästeankünfte, Touristenzahlen, Gästezahlen
  el: αφίξεις τουριστών
  en: tourist arrivals
  es: llegadas de turistas, número de turistas, viajeros alojados
  et: majutatud
  fi: saapuneet matkailijat
  fr: fréquentation touristique, arrivées touristiques
  ga: líon turasóirí
  hr: dolasci turista
  hu: turistaérkezések
  it: movimenti turistici, flussi turistici, arrivi turistici
  lt: apgyvendinti turistai, turistų skaičius
  lv: apkalpotie viesi
  mt: wasliet ta' turisti
  nl: toeristische aankomsten
  pl: ruch turystyczny, liczba turystów
  pt: chegadas de turistas
  ro: sosiri turiști, sosiri în hoteluri
  sk: počet turistov
  sl: prihodi turistov
  sv: turistankomster
  see: overnight stays, hotel occupancy, guests, tourism, domestic tourism, origin of tourists
  broader: tourism

event venue:
  de: Veranstaltungsort, Veranstaltungsraum, Stadthalle
  en: event venue
  es: espacios para eventos, salón de actos
  fr: lieu événementiel
  it: luoghi per eventi
  nl: evenementenzaal, evenementenhal
  pl: miejsce wydarzeń
  see: function room, convention centre, meeting room, hall hire, community centre

rehearsal room:
  bg: репетиционна зала
  da: øvelokale
  de: Proberaum, Proberäume
  el: αίθουσα προβών
  en: rehearsal room
  es: sala de ensayo, local de ensayo
  et: prooviruum
  fi: treenikämppä
  fr: salle de répétition
  ga: seomra cleachtaidh
  hr: prostor za probe
  hu: próbaterem
  it: sala prove
  lt: repeticijų salė
  lv: mēģinājumu telpa
  mt: kamra tal-provi
  nl: repetitieruimte, repetitiezaal, repetitielokaal
  pl: sala prób
  pt: sala de ensaios
  ro: sală de repetiții
  sl: prostor za vaje
  sv: replokal
  see: music, hall hire
  see nl: repetitie

war memorial:
  de: Kriegerdenkmal
  en: war memorial
  es: monumento a los caídos
  fr: monument aux morts
  it: monumento ai caduti
  nl: oorlogsmonument
  pl: pomnik poległych
  see: monument, commemorative plaque, memorial, stumbling stones
  broader: memorial

commemorative plaque:
  de: Gedenktafel, Gedenktafeln
  en: commemorative plaque
  es: placa conmemorativa
  fr: plaque commémorative
  it: ?lapidi
  nl: gedenkplaat
  pl: tablica pamiątkowa
  see: war memorial, memorial
  broader: memorial

historic house:
  de: historische Häuser, historische Gebäude
  en: historic house
  es: edificios históricos
  fr: demeure historique
  it: dimore storiche, edifici storici
  nl: historische huizen
  pl: zabytkowe budynki
  see: monument, manor house, sights, heritage register
  see it: ville storiche
  see nl: herenhuis, bouwkundig erfgoed

windmill:
  de: Windmühle
  en: windmill
  es: molino de viento
  fr: moulin à vent
  it: mulino a vento
  nl: ?windmolen
  pl: ?wiatrak
  see: monument, watermill, mill, wind power, wind turbine, wind farm
  broader: mill

watermill:
  de: Wassermühle
  en: watermill
  es: molino de agua
  fr: moulin à eau
  it: mulino ad acqua
  nl: watermolen
  pl: młyn wodny
  see: windmill, mill
  broader: mill

mill:
  de: Mühle
  en: mill
  es: molino
  fr: moulin
  it: mulino
  nl: molen
  pl: młyn
  see: windmill, watermill

city wall:
  de: Stadtmauer
  en: city wall
  es: muralla
  fr: remparts
  it: ?mura
  nl: stadsmuur
  pl: mury miejskie
  see: castle, fortification, fortress
  broader: fortification

fortification:
  de: Festung
  en: fortification, fortress
  es: fortificación
  fr: fortification
  it: fortificazioni
  nl: vesting
  pl: fortyfikacje, twierdza
  see: city wall, castle, fortress, palace, manor house

monastery:
  bg: манастир
  cs: klášter
  da: kloster
  de: Kloster, Abtei, Klöster
  el: μοναστήρι, μονή
  en: monastery, abbey
  es: monasterio, convento, abadía
  et: klooster
  fi: luostari
  fr: monastère, abbaye
  ga: mainistir
  hr: samostan
  hu: kolostor
  it: monastero, abbazia, convento
  lt: vienuolynas
  lv: klosteris
  mt: monasteru
  nl: klooster, abdij
  pl: klasztor, opactwo
  pt: mosteiro
  ro: mănăstire, mănăstiri
  sk: kláštor
  sl: samostan
  sv: kloster
  see: religion, place of worship, church, church service, parish, mosque, religious community
  broader: religious heritage

synagogue:
  de: Synagoge
  en: synagogue
  es: sinagoga
  fr: synagogue
  it: sinagoga
  nl: synagoge
  pl: synagoga
  see: place of worship
  broader: place of worship

chapel:
  de: Kapelle
  en: chapel
  es: capilla, ermita
  fr: chapelle
  it: cappella
  mt: kappella
  nl: kapel
  pl: kaplica
  see: church, wayside cross
  broader: place of worship

fireworks:
  de: Feuerwerk
  en: fireworks
  es: fuegos artificiales
  fr: feu d'artifice
  it: fuochi d'artificio
  nl: vuurwerk
  pl: fajerwerki
  see: fireworks ban

light festival:
  bg: фестивал на светлината
  cs: festival světla
  da: lysfestival
  de: Lichterfest, Lichtfestival
  el: φεστιβάλ φωτός
  en: light festival
  es: festival de luces
  et: valgusfestival
  fi: valofestivaali
  fr: fête des lumières
  ga: féile solais
  hr: festival svjetla
  hu: fényfesztivál
  it: festival delle luci
  lt: šviesų festivalis
  lv: gaismas festivāls
  mt: festival tad-dawl
  nl: lichtfestival
  pl: festiwal światła
  pt: festival de luz
  ro: festivalul luminii
  sk: festival svetla
  sl: festival svetlobe
  sv: ljusfestival
  see: festival
  broader: festival

toy library:
  de: Ludothek
  en: toy library
  es: ludoteca
  fr: ludothèque
  it: ludoteca
  nl: speelotheek
  pl: wypożyczalnia zabawek
  see: toy

petting zoo:
  de: Streichelzoo, Kinderbauernhof
  en: petting zoo, city farm
  es: granja de contacto
  fr: mini-ferme
  it: zoo delle carezze
  nl: kinderboerderij
  pl: mini zoo
  see: zoo, educational farm
  broader: zoo

educational farm:
  de: Lehrbauernhof, Lehrbauernhöfe
  en: educational farm
  es: granja escuela
  fr: ferme pédagogique
  it: fattoria didattica, fattorie didattiche
  nl: educatieve boerderij
  pl: zagroda edukacyjna
  pt: quinta pedagógica
  see: petting zoo, agritourism, rural tourism
  broader: farm

studio flat:
  bg: гарсониера
  cs: garsonka
  de: Einzimmerwohnung
  el: γκαρσονιέρα
  en: studio flat
  es: apartamento estudio
  fi: yksiö
  fr: appartement studio
  hr: garsonijera
  hu: garzon
  it: monolocale
  nl: eenkamerappartement
  pl: kawalerka
  ro: garsonieră
  sl: garsonjera
  see: apartment
  broader: apartment

librarian:
  da: bibliotekar
  de: Bibliothekar
  el: βιβλιοθηκονόμος
  en: librarian
  es: bibliotecario
  et: raamatukoguhoidja
  fi: kirjastonhoitaja
  fr: bibliothécaire
  ga: leabharlannaí
  hu: könyvtáros
  it: bibliotecario
  lt: bibliotekininkas
  lv: bibliotekārs
  nl: bibliothecaris
  pl: bibliotekarz
  pt: bibliotecário
  ro: bibliotecar
  sv: bibliotekarie
  see: library

influencer:
  de: Influencer
  en: influencer
  es: influencer
  fr: influenceur
  it: influencer
  nl: influencer
  pl: influencer
  see: social media

film commission:
  de: Filmkommission
  en: film commission
  es: film commission
  fr: commission du film
  it: film commission
  nl: filmcommissie
  pl: komisja filmowa
  see: filming location

sexual orientation:
  de: sexuelle Orientierung
  en: sexual orientation
  es: orientación sexual
  fr: orientation sexuelle
  it: orientamento sessuale
  nl: seksuele geaardheid
  pl: orientacja seksualna
  see: LGBTI people

art-house cinema:
  de: Programmkino, Arthouse-Kino
  en: art-house cinema
  es: cine de arte y ensayo
  fr: cinéma art et essai
  it: cinema d'essai
  nl: filmhuis
  pl: kino studyjne
  see: cinema
  broader: cinema
