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
  pl: klub młodzieżowy, świetlica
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
  de: Kirche, Pfarrei, Kirchengemeinde, Kirchengemeinden
  en: church, parish
  es: iglesia, parroquia
  fr: église, paroisse
  it: chiesa, chiese, parrocchia, parrocchie
  nl: kerk, parochie
  pl: kościół, kościoły, parafia
  see: religion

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
  it: sala concerti, auditorium
  nl: concertzaal
  pl: sala koncertowa, filharmonia
  see: concert, music

funfair:
  de: Kirmes, Jahrmarkt, Volksfest, Rummel
  en: funfair
  es: feria de atracciones, casetas de feria
  fr: fête foraine
  it: luna park
  nl: kermis, foor
  pl: wesołe miasteczko, jarmarki, jarmark
  see: festival

street market:
  de: Wochenmarkt, Wochenmärkte, Straßenmarkt, Markttage
  en: street market, weekly market, farmers' market
  es: mercadillo, mercado semanal, días de mercado
  fr: marché hebdomadaire, marché de plein air
  it: mercato settimanale, mercati settimanali, mercato rionale, mercati rionali, mercati su aree pubbliche, mercati comunali
  nl: weekmarkt, openbare markt, ambulante handel, marktdagen, warenmarkt
  pl: targowisko, bazar, dni targowe
  see: market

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
  de: Kneipe, Café, Cafés, Kneipen
  en: pub, café
  es: cafetería, bares
  fr: café, bistrot
  it: caffetteria, bar
  nl: café, cafés, kroeg
  pl: kawiarnia, pub, knajpa, knajpy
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
  de: Sportplatz, Sportplätze, Bolzplatz
  en: sports ground, playing field
  es: campo de deportes, pista deportiva, cancha
  fr: terrain de sport
  it: campo sportivo, campi sportivi, campi da gioco, campetti
  nl: sportterrein, sportveld, buurtsport, buurtsportterrein, trapveld, trapveldjes, sportveldjes
  pl: boisko, boiska, orlik
  see: sports facility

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
  de: Trimm-dich-Pfad, Outdoor-Fitness, Fitnessparcours, Calisthenics, Fitnessgeräte, Trimmgeräte
  en: outdoor gym, fitness trail
  es: circuito biosaludable, calistenia, aparatos biosaludables, biosaludables, circuitos biosaludables
  fr: parcours de santé
  it: percorso vita, palestra all'aperto, aree fitness
  nl: trimpiste, fitometer, buitenfitness, fitnesstoestellen
  pl: siłownia plenerowa, siłownia zewnętrzna, ścieżka zdrowia
  see: gym

running route:
  de: Laufstrecke, Joggingstrecke, Laufbahn
  en: running route, running track
  es: circuito de running, pista de atletismo
  fr: parcours de course
  it: pista di atletica, percorsi running
  nl: loopparcours, looproute, looppiste, loopfaciliteiten
  pl: trasa biegowa, bieżnia, ścieżki biegowe, trasy biegowe
  see: running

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
  nl: picknickplaats, picknicktafel, picknickbank
  pl: miejsce piknikowe
  see: barbecue area

viewpoint:
  de: Aussichtspunkt, Aussichtsturm
  en: viewpoint
  es: mirador
  fr: belvédère
  it: punto panoramico, belvedere
  nl: uitkijkpunt, uitkijktoren
  pl: punkt widokowy
  see: sights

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
  it: affittacamere, extra alberghiere, bed and breakfast
  nl: gastenkamer, bed and breakfast
  pl: pensjonat, pokoje gościnne, kwatery prywatne
  see: hotel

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
  de: Kulturzentrum, Kulturzentren, Kulturhaus, Kulturstätten
  en: cultural centre
  es: centro cultural, casa de cultura
  fr: centre culturel
  it: centro culturale, luoghi della cultura
  nl: cultuurcentrum, cultuurlocatie, cultureel centrum
  pl: dom kultury, domy kultury, ośrodek kultury, centrum kultury, instytucje kultury
  see: community centre

party venue:
  de: Festsaal, Partyraum, Veranstaltungsraum, Veranstaltungsort, Festsäle
  en: party venue, function room
  es: sala de fiestas, salón de actos, espacios para eventos
  fr: salle des fêtes
  it: luoghi per eventi, sala feste
  nl: feestzaal, feestruimte, fuifruimte, fuifzaal
  pl: sala bankietowa, sala imprezowa
  see: hall hire, meeting room

rehearsal room:
  de: Proberaum, Proberäume
  en: rehearsal room
  es: sala de ensayo, local de ensayo
  fr: salle de répétition
  it: sala prove
  nl: repetitieruimte, repetitie
  pl: sala prób
  see: music

sculpture:
  de: Skulptur, Statue, Standbild
  en: sculpture, statue
  es: escultura, estatua
  fr: sculpture, statue
  it: scultura, statua
  nl: standbeeld, beeldhouwwerk, sculptuur
  pl: rzeźba, posąg
  see: public art

war memorial:
  de: Gedenkstätte, Gedenktafel, Kriegerdenkmal, Mahnmal, Gedenktafeln
  en: war memorial, commemorative plaque
  es: placa conmemorativa, ?memorial
  fr: monument aux morts, plaque commémorative
  it: monumento ai caduti, ?lapidi
  nl: oorlogsmonument, gedenkplaat, gedenkteken
  pl: miejsce pamięci, tablica pamiątkowa
  see: monument

historic house:
  de: historische Häuser, historische Gebäude, Herrenhaus
  en: historic house
  es: edificios históricos, casa señorial
  fr: demeure historique
  it: dimore storiche, ville storiche, edifici storici
  nl: historische huizen, herenhuis, bouwkundig erfgoed
  pl: zabytkowe budynki
  see: monument

windmill:
  de: Windmühle, Wassermühle, Mühle
  en: windmill, watermill
  es: molino
  fr: moulin
  it: mulino
  nl: watermolen, molen
  pl: młyn
  see: monument

city wall:
  de: Stadtmauer, Festung
  en: city wall, fortification
  es: muralla, fortificación
  fr: remparts, fortification
  it: ?mura, fortificazioni
  nl: stadsmuur, vesting
  pl: mury miejskie, fortyfikacje, twierdza
  see: castle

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
  pl: kaplica, kapliczka
  see: church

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
  de: Streichelzoo, Kinderbauernhof, Lehrbauernhof, Lehrbauernhöfe
  en: petting zoo, city farm
  es: granja escuela
  fr: ferme pédagogique
  it: fattoria didattica, fattorie didattiche
  nl: kinderboerderij
  pl: mini zoo, zagroda edukacyjna
  see: zoo
