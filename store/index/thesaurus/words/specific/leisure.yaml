# Sport, tourism and culture: narrow subjects of open data portals. See ../../compile.c.

dog park:
  de: Hundewiese, Hundeauslauf, Hundeauslaufgebiet, Hundezone, Hundefreilauf, Hundeauslauffläche, Hundeauslaufflächen, Hundefreilauffläche
  en: dog park, off-leash area
  es: área canina, parque para perros, pipicán, pipicanes
  fr: parc canin, caniparc
  it: area cani, area sgambamento, sgambamento, sgambatura, aree per cani
  nl: hondenloopzone, hondenlosloopgebied, hondenweide, losloopzone, hondenuitlaatplaats, losloopgebied, hondenuitlaatgebied, hondenlosloopzone, hondenlosloopzones, hondenlosloopweide, hondenspeelweide, uitlaatplaats, uitrengebied
  pl: wybieg dla psów, psie parki, psi park
  see: dog, park

sports hall:
  de: Sporthalle, Turnhalle
  en: sports hall
  es: pabellón deportivo, polideportivo, pabellones deportivos
  fr: gymnase, salle de sport
  it: palazzetto dello sport, palestra comunale
  nl: sporthal, sportzaal, gymzaal, sporthallen
  pl: hala sportowa, sala gimnastyczna, sale gimnastyczne, sal gimnastycznych
  see: sports facility

youth centre:
  de: Jugendzentrum, Jugendzentren, Jugendhaus, Jugendclub, Jugendtreff
  en: youth centre, youth club
  es: centro juvenil, casa de la juventud
  fr: maison des jeunes
  it: centro giovanile
  nl: jeugdhuis, jeugdcentrum, jongerencentrum, jeugdhuizen, jeugdlokalen, jeugdlokaal
  pl: klub młodzieżowy
  see: young people

place of worship:
  de: Gotteshaus, Gotteshäuser, Gebetshaus
  en: place of worship
  es: lugar de culto, lugares de culto, centros de culto
  fr: lieu de culte
  it: luogo di culto
  nl: gebedshuis, gebedshuizen
  pl: miejsce kultu, świątynia
  see: religion

church:
  de: Kirche
  en: church
  es: iglesia
  fr: église
  it: chiesa, chiese
  nl: kerk
  pl: kościół, kościoły
  see: religion, parish

parish:
  de: Pfarrei, Kirchengemeinde, Kirchengemeinden
  en: parish
  es: parroquia
  fr: paroisse
  it: parrocchia, parrocchie
  nl: parochie
  pl: parafia
  see: church

mosque:
  de: Moschee
  en: mosque
  es: mezquita
  fr: mosquée
  it: moschea
  nl: moskee
  pl: meczet
  see: religion

concert hall:
  de: Konzertsaal, Konzerthaus, Konzertsäle
  en: concert hall
  es: sala de conciertos, auditorio
  fr: salle de concert
  it: sala concerti
  nl: concertzaal
  pl: sala koncertowa, filharmonia
  see: concert, music

funfair:
  de: Kirmes, Jahrmarkt, Rummel
  en: funfair
  es: feria de atracciones
  fr: fête foraine
  it: luna park
  nl: kermis, foor
  pl: wesołe miasteczko
  see: festival

street market:
  de: Wochenmarkt, Wochenmärkte, Straßenmarkt, Markttage
  en: street market, weekly market
  es: mercadillo, mercado semanal, días de mercado
  fr: marché hebdomadaire, marché de plein air
  it: mercato settimanale, mercati settimanali, mercato rionale, mercati rionali, mercati su aree pubbliche, mercati comunali
  nl: weekmarkt, openbare markt, marktdagen, warenmarkt
  pl: targowisko, bazar, dni targowe
  see: market, producers' market, street vendor

bakery:
  de: Bäckerei, Bäcker
  en: bakery
  es: panadería
  fr: boulangerie
  it: panificio, panetteria
  nl: bakker, bakkerij
  pl: piekarnia
  see: bread, shop

butcher:
  de: Metzgerei, Fleischerei, Metzger
  en: butcher
  es: carnicería
  fr: boucherie
  it: macelleria
  nl: slager, slagerij
  pl: sklep mięsny, rzeźnik
  see: meat, shop

pub:
  de: Kneipe, Kneipen
  en: pub
  es: bares
  fr: bistrot
  it: bar
  nl: café, cafés, kroeg
  pl: pub, knajpa, knajpy
  see: restaurant, nightlife

shopping street:
  de: Einkaufsstraße, Geschäftsstraßen
  en: shopping street, high street
  es: calle comercial
  fr: rue commerçante
  it: via commerciale
  nl: winkelstraat
  pl: ulica handlowa
  see: shop, retail

sandpit:
  de: Sandkasten, Sandkiste, Sandkästen
  en: sandpit
  es: arenero
  fr: ?bac à sable
  it: sabbiera
  nl: zandbak
  pl: ?piaskownica, piaskownice
  see: playground

play equipment:
  de: Spielgerät
  en: play equipment
  es: juegos infantiles
  fr: jeux pour enfants
  it: attrezzature ludiche
  nl: speeltoestel, speelobject
  pl: urządzenia zabawowe
  see: playground

sports ground:
  de: Sportplatz, Sportplätze
  en: sports ground, playing field
  es: campo de deportes, pista deportiva, cancha
  fr: terrain de sport
  it: campo sportivo, campi sportivi, campi da gioco, campetti
  nl: sportterrein, sportveld, buurtsportterrein, sportveldjes
  pl: boisko, boiska
  see: sports facility, kickabout area

kickabout area:
  de: Bolzplatz
  en: kickabout area
  nl: trapveld, trapveldjes
  see: sports ground

stadium:
  de: Stadion, Stadien
  en: stadium
  es: estadio
  fr: ?stade
  it: ?stadio
  nl: stadion
  pl: stadion
  see: sports facility

outdoor gym:
  de: Outdoor-Fitness, Trimmgeräte
  en: outdoor gym
  es: circuito biosaludable, aparatos biosaludables, biosaludables, circuitos biosaludables
  fr: aire de fitness
  it: palestra all'aperto, aree fitness
  nl: buitenfitness, fitnesstoestellen
  pl: siłownia plenerowa, siłownia zewnętrzna
  see: gym, fitness trail, calisthenics

calisthenics:
  de: Calisthenics
  en: calisthenics
  es: calistenia
  fr: callisthénie
  it: calisthenics
  nl: calisthenics
  pl: kalistenika
  see: outdoor gym

fitness trail:
  de: Trimm-dich-Pfad, Fitnessparcours
  en: fitness trail
  fr: parcours de santé
  it: percorso vita
  nl: trimpiste, fitometer
  pl: ścieżka zdrowia
  see: outdoor gym

running route:
  de: Laufstrecke, Joggingstrecke
  en: running route
  es: circuito de running
  fr: parcours de course
  it: percorsi running
  nl: loopparcours, looproute, looppiste
  pl: trasa biegowa, ścieżki biegowe, trasy biegowe
  see: running, running track

running track:
  de: Laufbahn
  en: running track, athletics track
  es: pista de atletismo
  fr: piste d'athlétisme
  it: pista di atletica
  nl: atletiekbaan
  pl: bieżnia
  see: running route

ice rink:
  de: Eisbahn, Eishalle
  en: ice rink
  es: pista de hielo
  fr: patinoire
  it: pista di pattinaggio
  nl: ijsbaan, schaatsbaan
  pl: lodowisko
  see: winter sports

tennis court:
  de: Tennisplatz, Tennisplätze
  en: tennis court
  es: pista de tenis
  fr: court de tennis
  it: campo da tennis
  nl: tennisveld, tennisbaan
  pl: kort tenisowy, korty, kort
  see: ball sports

golf course:
  de: Golfplatz, Golfplätze
  en: golf course
  es: campo de golf
  fr: terrain de golf
  it: campo da golf
  nl: golfbaan
  pl: pole golfowe
  see: sports facility

riding school:
  de: Reitschule
  en: riding school
  es: centro ecuestre, escuela de equitación, picadero
  fr: centre équestre
  it: maneggio
  nl: manege
  pl: stadnina
  see: horse

picnic area:
  de: Picknickplatz
  en: picnic area
  es: merendero, área de picnic
  fr: aire de pique-nique
  it: area picnic
  nl: picknickplaats
  pl: miejsce piknikowe
  see: barbecue area, picnic table

viewpoint:
  de: Aussichtspunkt
  en: viewpoint
  es: mirador
  fr: belvédère
  it: punto panoramico, belvedere
  nl: uitkijkpunt
  pl: punkt widokowy
  see: sights, observation tower

observation tower:
  de: Aussichtsturm
  en: observation tower
  es: torre mirador
  fr: tour d'observation
  it: torre panoramica
  nl: uitkijktoren
  pl: wieża widokowa
  see: viewpoint

mountain hut:
  de: Berghütte
  en: mountain hut
  es: refugio de montaña
  fr: refuge de montagne
  it: rifugio alpino, rifugi
  nl: berghut
  pl: schronisko górskie
  see: mountain, hiking

youth hostel:
  de: Jugendherberge, Hostel
  en: youth hostel
  es: albergue juvenil
  fr: auberge de jeunesse
  it: ostello
  nl: jeugdherberg, hostel
  pl: schronisko młodzieżowe, hostel
  see: hotel

guest house:
  de: Gästezimmer, Gästehaus, Privatzimmer
  en: guest house, bed and breakfast
  es: casa de huéspedes, hostal
  fr: chambre d'hôtes
  it: affittacamere, bed and breakfast
  nl: gastenkamer, bed and breakfast
  pl: pensjonat, pokoje gościnne, kwatery prywatne
  see: hotel, tourist accommodation

tourist arrivals:
  de: Gästeankünfte, Touristenzahlen, Gästezahlen
  en: tourist arrivals
  es: llegadas de turistas, número de turistas
  fr: fréquentation touristique
  it: movimenti turistici, flussi turistici, arrivi turistici
  nl: toeristische aankomsten
  pl: ruch turystyczny, liczba turystów
  see: overnight stays

cultural centre:
  de: Kulturzentrum, Kulturzentren, Kulturhaus
  en: cultural centre
  es: centro cultural, casa de cultura
  fr: centre culturel
  it: centro culturale
  nl: cultuurcentrum, cultureel centrum
  pl: dom kultury, domy kultury, ośrodek kultury, centrum kultury
  see: community centre, cultural venue

cultural venue:
  de: Kulturstätten, Kultureinrichtung
  en: cultural venue, cultural institution
  es: equipamientos culturales
  fr: équipement culturel
  it: luoghi della cultura
  nl: cultuurlocatie
  pl: instytucje kultury
  see: cultural centre

party venue:
  de: Festsaal, Partyraum, Festsäle
  en: party venue, function room
  es: sala de fiestas
  fr: salle des fêtes
  it: sala feste
  nl: feestzaal, feestruimte, fuifruimte, fuifzaal
  pl: sala bankietowa, sala imprezowa
  see: hall hire, meeting room, event venue

event venue:
  de: Veranstaltungsort, Veranstaltungsraum, Stadthalle
  en: event venue
  es: espacios para eventos, salón de actos
  fr: lieu événementiel
  it: luoghi per eventi
  nl: evenementenzaal, evenementenhal
  pl: miejsce wydarzeń
  see: party venue, convention centre

rehearsal room:
  de: Proberaum, Proberäume
  en: rehearsal room
  es: sala de ensayo, local de ensayo
  fr: salle de répétition
  it: sala prove
  nl: repetitieruimte
  pl: sala prób
  see: music

sculpture:
  de: Skulptur
  en: sculpture
  es: escultura
  fr: sculpture
  it: scultura
  nl: beeldhouwwerk, sculptuur
  pl: rzeźba
  see: public art

war memorial:
  de: Kriegerdenkmal
  en: war memorial
  es: monumento a los caídos
  fr: monument aux morts
  it: monumento ai caduti
  nl: oorlogsmonument
  pl: pomnik poległych
  see: monument, commemorative plaque, memorial site

commemorative plaque:
  de: Gedenktafel, Gedenktafeln
  en: commemorative plaque
  es: placa conmemorativa
  fr: plaque commémorative
  it: ?lapidi
  nl: gedenkplaat
  pl: tablica pamiątkowa
  see: war memorial

memorial site:
  de: Gedenkstätte, Mahnmal
  en: memorial site, memorial
  es: ?memorial
  fr: mémorial
  it: memoriale
  nl: gedenkteken
  pl: miejsce pamięci
  see: war memorial

historic house:
  de: historische Häuser, historische Gebäude
  en: historic house
  es: edificios históricos
  fr: demeure historique
  it: dimore storiche, edifici storici
  nl: historische huizen
  pl: zabytkowe budynki
  see: monument, manor house

windmill:
  de: Windmühle
  en: windmill
  es: molino de viento
  fr: moulin à vent
  it: mulino a vento
  nl: ?windmolen
  pl: ?wiatrak
  see: monument, watermill, mill

watermill:
  de: Wassermühle
  en: watermill
  es: molino de agua
  fr: moulin à eau
  it: mulino ad acqua
  nl: watermolen
  pl: młyn wodny
  see: windmill

mill:
  de: Mühle
  en: mill
  es: molino
  fr: moulin
  it: mulino
  nl: molen
  pl: młyn
  see: windmill

city wall:
  de: Stadtmauer
  en: city wall
  es: muralla
  fr: remparts
  it: ?mura
  nl: stadsmuur
  pl: mury miejskie
  see: castle, fortification

fortification:
  de: Festung
  en: fortification, fortress
  es: fortificación
  fr: fortification
  it: fortificazioni
  nl: vesting
  pl: fortyfikacje, twierdza
  see: city wall

monastery:
  de: Kloster, Abtei, Klöster
  en: monastery, abbey
  es: monasterio, convento, abadía
  fr: monastère, abbaye
  it: monastero, abbazia, convento
  nl: klooster, abdij
  pl: klasztor, opactwo
  see: religion, place of worship

synagogue:
  de: Synagoge
  en: synagogue
  es: sinagoga
  fr: synagogue
  it: sinagoga
  nl: synagoge
  pl: synagoga
  see: place of worship

chapel:
  de: Kapelle
  en: chapel
  es: capilla, ermita
  fr: chapelle
  it: cappella
  nl: kapel
  pl: kaplica
  see: church, wayside cross

circus:
  de: Zirkus
  en: circus
  es: circo
  fr: cirque
  it: circo
  nl: circus
  pl: cyrk
  see: funfair

carnival:
  de: Karneval, Fasching
  en: carnival
  es: carnaval
  fr: carnaval
  it: carnevale
  nl: carnaval
  pl: karnawał
  see: festival

fireworks:
  de: Feuerwerk
  en: fireworks
  es: fuegos artificiales
  fr: feu d'artifice
  it: fuochi d'artificio
  nl: vuurwerk
  pl: fajerwerki

light festival:
  de: Lichterfest, Lichtfestival
  en: light festival
  es: festival de luces
  fr: fête des lumières
  it: festival delle luci
  nl: lichtfestival
  pl: festiwal światła
  see: festival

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
  fr: mini-ferme
  nl: kinderboerderij
  pl: mini zoo
  see: zoo, educational farm

educational farm:
  de: Lehrbauernhof, Lehrbauernhöfe
  en: educational farm
  es: granja escuela
  fr: ferme pédagogique
  it: fattoria didattica, fattorie didattiche
  nl: educatieve boerderij
  pl: zagroda edukacyjna
  see: petting zoo
