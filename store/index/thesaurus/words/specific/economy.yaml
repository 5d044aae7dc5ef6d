# Businesses, work and farming: narrow subjects of open data portals. See ../../compile.c.

short-time work:
  de: Kurzarbeit, Kurzarbeitergeld
  en: short-time work, furlough
  es: ERTE
  fr: chômage partiel
  it: cassa integrazione, CIG, CIGS, CIGO, integrazione salariale
  nl: tijdelijke werkloosheid, werktijdverkorting
  pl: przestój ekonomiczny, postojowe
  see: unemployment

craft business:
  de: Handwerksbetrieb, Handwerksunternehmen
  en: craft business, artisan
  es: artesano, empresas artesanas
  fr: artisan, entreprise artisanale
  it: imprese artigiane, artigiani, artigianato, impresa artigiana, attività artigianali
  nl: ambachtsman, ambacht
  pl: rzemieślnik, rzemieślnicy, rzemiosło, zakłady rzemieślnicze, firmy rzemieślnicze
  see: craftsman, handicrafts
  broader: company

handicrafts:
  de: Kunsthandwerk
  en: handicrafts
  es: artesanía
  et: käsitöö
  fi: käsityö
  fr: artisanat d'art, métiers d'art, artisanat
  ga: ceardaíocht
  it: artigianato artistico
  lv: amatniecība
  mt: artiġjanat
  pl: rękodzieło, rzemiosło artystyczne
  pt: artesanato
  see: craft business, decorative arts, craftsman, plumber, electrician, carpenter, bricklayer, joiner

entrepreneur:
  da: iværksætter
  de: Unternehmer, Unternehmerin, Gewerbetreibende
  en: entrepreneur
  es: empresario, emprendedor
  et: ettevõtja
  fi: yrittäjä
  fr: entrepreneur, chef d'entreprise
  ga: fiontraí, fiontraithe
  hu: vállalkozó
  it: imprenditori, imprenditore
  lv: uzņēmējs
  mt: imprenditur
  nl: ondernemer
  pl: przedsiębiorca, przedsiębiorcy
  sv: entreprenör
  see: startup, self-employment, company, business incubator, starting a business, entrepreneurship

women-owned business:
  de: Unternehmerinnen, frauengeführte Unternehmen, von Frauen geführte Unternehmen
  en: women-owned business
  es: mujeres empresarias, empresarias, mujeres emprendedoras
  fr: entrepreneuriat féminin
  it: imprese femminili, imprenditoria femminile, imprenditrici
  nl: vrouwelijke ondernemers
  pl: firmy kobiet, przedsiębiorczość kobiet
  see: entrepreneur
  broader: company

young entrepreneurs:
  de: Jungunternehmer, junge Unternehmer
  en: young entrepreneurs
  es: jóvenes empresarios, jóvenes emprendedores
  fr: jeunes entrepreneurs
  it: imprese giovanili, imprenditoria giovanile
  nl: jonge ondernemers
  pl: młodzi przedsiębiorcy
  see: startup
  broader: entrepreneur

merchant:
  bg: търговец, търговци
  de: ?Händler, Kaufleute, Einzelhändler
  el: έμπορος
  en: merchant, shopkeeper, trader
  es: comerciante
  fi: kauppias
  fr: commerçant
  hr: trgovac, trgovca
  hu: kereskedő
  it: commercianti, commerciante
  lt: prekybininkas
  lv: tirgotājs
  mt: kummerċjant
  nl: handelaar, winkelier
  pl: kupcy, sklepikarze
  pt: comerciante
  ro: comerciant
  see: retail, trade

street vendor:
  de: Straßenhändler, Reisegewerbe
  en: street vendor
  es: venta ambulante
  fr: commerce ambulant
  it: commercio ambulante, ambulanti, commercio su aree pubbliche, commercio su area pubblica, commercio itinerante
  nl: straathandel, venters, ambulante handel
  pl: handel obwoźny, handel uliczny
  see: street market
  see nl: ventvergunning, standplaatsvergunning
  broader: merchant

business centre:
  de: Gewerbezentrum, Gewerbehof
  en: business centre
  es: centro de empresas, centro de negocios
  fr: centre d'affaires
  it: centro affari
  nl: bedrijvencentrum, bedrijvencentra
  pl: centrum biznesu
  see: startup, business incubator

coworking:
  de: Coworking
  en: coworking
  es: coworking
  fr: coworking
  it: coworking
  nl: coworking
  pl: coworking
  see: meeting room
  see nl: flexwerkplek

new hires:
  de: Neueinstellungen
  en: new hires
  es: contratos laborales, contrataciones laborales, contratos registrados
  fr: embauches
  it: assunzioni, avviamenti al lavoro, avviamenti, attivazioni, assunti
  nl: aanwervingen
  pl: przyjęcia do pracy
  see: recruitment, employment contract
  see it: comunicazioni obbligatorie

employment rate:
  de: Erwerbstätigenquote, Beschäftigungsquote
  en: employment rate
  es: tasa de empleo, tasa de ocupación laboral
  fr: taux d'emploi
  it: tasso di occupazione
  nl: werkzaamheidsgraad, arbeidsparticipatie
  pl: wskaźnik zatrudnienia, stopa zatrudnienia
  see: employment

disability pension:
  da: førtidspension
  de: Erwerbsminderungsrente, Invalidenrente, Invaliditätsrente
  en: disability pension
  es: pensión de invalidez, pensión de incapacidad, incapacidad permanente
  fr: pension d'invalidité
  hr: invalidska mirovina
  it: pensioni di invalidità
  nl: invaliditeitsuitkering
  pl: renta inwalidzka, ?renty, renciści
  sk: invalidný dôchodok
  sl: invalidska pokojnina
  see: pension, disability, pensioner, disability card, disability benefit
  broader: pension

newsstand:
  de: Zeitungskiosk
  en: newsstand, newsagent
  es: quiosco de prensa
  fr: kiosque à journaux
  it: edicola, edicole, rivendite di giornali
  nl: krantenwinkel, dagbladhandel
  pl: kiosk z prasą, kioski z gazetami
  see: kiosk
  see it: giornali e riviste, quotidiani e periodici
  broader: kiosk

tobacconist:
  de: Tabakladen, ?Trafik
  en: tobacconist
  es: estanco
  fr: bureau de tabac, buraliste
  it: tabaccheria, tabaccai, tabaccaio
  nl: tabakswinkel
  pl: sklep tytoniowy
  pt: tabacaria, tabacarias
  ro: tutungerie
  see: kiosk, vending machine, convenience store
  broader: shop

laundry:
  bg: пералня
  cs: prádelna
  de: Wäscherei
  en: laundry
  es: lavandería
  fr: blanchisserie
  hr: praonica
  it: lavanderia
  nl: wasserij
  pl: pralnia
  sk: práčovňa
  sl: pralnica
  see: cleaning service, launderette, cleaner, dry cleaner

launderette:
  de: Waschsalon
  en: launderette, laundromat
  es: lavandería autoservicio
  fr: laverie
  it: lavanderia a gettoni
  nl: wasserette, wassalon
  pl: pralnia samoobsługowa
  see: laundry
  broader: laundry

fishmonger:
  de: Fischgeschäft
  en: fishmonger
  es: pescadería
  et: kalapood
  fr: poissonnerie
  it: pescheria
  nl: viswinkel
  pl: sklep rybny
  see: fish, seafood, carp, salmon, shellfish, herring, shrimp, cod
  broader: shop

flea market:
  bg: битпазар
  cs: bleší trh, blešák
  da: loppemarked
  de: Flohmarkt, Trödelmarkt, Flohmärkte
  en: flea market
  es: rastrillo, mercado de pulgas, rastros, rastro
  et: kirbuturg
  fi: kirpputori, kirppis
  fr: marché aux puces, ?brocante
  hr: buvljak
  hu: bolhapiac
  it: mercatino dell'usato, mercato delle pulci
  lv: krāmu tirgus
  nl: rommelmarkt, vlooienmarkt
  pl: pchli targ
  pt: feira da ladra
  ro: talcioc
  sl: bolšji sejem, bolšjak
  sv: loppis, loppmarknad, loppmarknader
  see: second-hand goods, market, street market, second-hand shop, product reuse, producers' market, Christmas market, market hall
  broader: market

Christmas market:
  da: julemarked
  de: Weihnachtsmarkt, Weihnachtsmärkte, Christkindlmarkt
  en: Christmas market
  es: mercado navideño, mercado de navidad
  fi: joulumarkkinat
  fr: marché de Noël
  hu: karácsonyi vásár
  it: mercatini di Natale
  nl: kerstmarkt
  pl: jarmark bożonarodzeniowy
  ro: târg de Crăciun
  sv: julmarknad
  see: market, street market, producers' market, flea market, market hall
  broader: market

pavement café:
  de: Außengastronomie, Schanigarten, Schanigärten, Freisitze, Straßencafés, Straßencafé
  en: pavement café, outdoor seating
  es: terrazas de hostelería, veladores, terrazas de bares, ?terrazas
  fr: terrasse de café
  it: dehors, tavolini
  nl: horecaterras, terrassen, horecaterrassen, terraszone
  pl: ogródek gastronomiczny, ogródki gastronomiczne, ogródki letnie
  sv: uteservering
  see: restaurant, beer garden
  see nl: terrasvergunning
  broader: restaurant

slaughterhouse:
  bg: кланица
  cs: jatka
  da: slagteri
  de: Schlachthof
  el: σφαγείο
  en: slaughterhouse, abattoir
  es: matadero
  et: tapamaja
  fi: teurastamo
  fr: abattoir
  ga: seamlas, seamlais
  hr: klaonica
  hu: vágóhíd
  it: macello, mattatoio
  lt: skerdykla
  lv: kautuve
  mt: biċċerija
  nl: slachthuis, slachthuizen
  pl: ubojnia, rzeźnia
  pt: matadouro
  ro: abator
  sk: bitúnok
  sl: klavnica
  sv: slakteri
  see: meat, pork, beef, cured meats, butcher, sausage, ham

vineyard:
  bg: лозя
  cs: vinice
  da: vinmark
  de: Weinberg, Rebfläche
  el: αμπελώνας
  en: vineyard
  es: viñedo
  fi: viinitarha
  fr: vignoble
  ga: fíonghort, fíonghoirt
  hr: vinograd
  hu: szőlőültetvény
  it: vigneto, vigneti
  lt: vynuogynas
  lv: vīna dārzs
  nl: wijngaard
  pl: winnica
  pt: vinha
  ro: podgorie
  sk: vinohrad
  sl: vinograd
  sv: vingård
  see: wine, viticulture, grape, winery, winemaker, wine shop
  broader: agricultural land

orchard:
  bg: овощни градини
  cs: ovocný sad
  de: Obstgarten, Streuobstwiese
  en: orchard
  es: huerto frutal
  et: viljapuuaed, viljapuuaia, viljapuuaedu
  fr: verger, vergers
  ga: úllord
  hr: voćnjak, voćnjaci
  hu: gyümölcsös
  it: frutteto
  lt: vaismedžių sodas
  nl: boomgaard
  pl: sad owocowy, sady
  pt: pomar
  ro: livadă, livezi
  sk: ovocné sady
  sl: sadovnjak
  see: fruit, apple, pear, plum, fruit tree, cherry
  broader: agricultural land

local produce:
  cs: regionální potraviny, regionální produkt
  da: lokale fødevarer, regionale fødevarer, lokale råvarer
  de: regionale Produkte, regionale Lebensmittel
  el: τοπικά προϊόντα
  en: local produce, typical products, regional food, local food
  es: productos típicos, productos locales, productos de proximidad, kilómetro cero, km 0
  et: kohalik toit
  fi: lähiruoka, lähiruoan
  fr: produits du terroir, produits régionaux, produits locaux
  ga: bia áitiúil, táirgí áitiúla
  hu: helyi termék
  it: prodotti tipici, km zero, prodotti a km0, chilometro zero
  lv: vietējie produkti
  mt: prodotti lokali
  nl: streekproducten
  pl: produkty regionalne, produkty lokalne, produkt regionalny
  pt: produtos regionais, produtos locais, km zero
  ro: produse locale
  sk: regionálne potraviny, lokálne potraviny
  sl: lokalna hrana
  sv: närproducerad mat, lokalproducerat
  see: protected designation of origin, food, farm shop, geographical indication, producers' market, short supply chain
  see de: Spezialitäten
  see it: prodotti enogastronomici
  broader: food

quarry:
  bg: каменоломна
  cs: lom
  de: Steinbruch
  el: λατομείο
  en: quarry
  es: cantera
  et: ?karjäär
  fi: louhos, louhoksen
  fr: carrière de pierre
  ga: cairéal, cairéil
  hr: kamenolom, kamenolomi
  hu: kőfejtő
  it: cave, cava
  lt: karjeras
  lv: karjers
  mt: barriera
  nl: steengroeve, groeve
  pl: kamieniołom, kamieniołomy, kamieniołomu
  pt: pedreira
  ro: carieră de piatră
  sk: kameňolom, lom
  sl: kamnolom, kamnolomi
  sv: stenbrott
  see: mining, gravel pit, miner
  see it: attività estrattive, piano cave
  see nl: ontginningsgebied
  broader: mining

gravel pit:
  da: grusgrav
  de: Kiesgrube
  en: gravel pit
  es: graveras, gravera
  fr: gravière
  hu: kavicsbánya
  it: cava di ghiaia
  nl: grindgroeve
  pl: żwirownia
  ro: balastieră
  see: quarry, gravel, mining, miner
  broader: mining

land value:
  de: Bodenrichtwert, Grundstückspreis, Bodenpreis
  en: land value
  es: valor del suelo, precio del suelo
  fr: valeur foncière, prix du foncier
  it: valore dei terreni
  nl: grondprijs, grondprijzen
  pl: ceny gruntów, ceny działek
  see: property price
  see it: valori agricoli
  broader: property price
