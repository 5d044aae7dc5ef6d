# Businesses, work and farming: narrow subjects of open data portals. See ../../compile.c.

short-time work:
  cs: kurzarbeit
  da: arbejdsfordeling
  de: Kurzarbeit, Kurzarbeitergeld
  en: short-time work, furlough
  es: ERTE
  fr: chômage partiel
  ga: obair ghearr-ama
  hu: csökkentett munkaidős foglalkoztatás
  it: cassa integrazione, CIG, CIGS, CIGO, integrazione salariale
  nl: tijdelijke werkloosheid, werktijdverkorting
  pl: przestój ekonomiczny, postojowe
  ro: șomaj tehnic
  sk: kurzarbeit
  sv: korttidsarbete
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
  nl: kunstnijverheid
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
  bg: женско предприемачество
  cs: podnikatelky
  da: kvindelige iværksættere
  de: Unternehmerinnen, frauengeführte Unternehmen, von Frauen geführte Unternehmen
  el: γυναικεία επιχειρηματικότητα
  en: women-owned business
  es: mujeres empresarias, empresarias, mujeres emprendedoras
  et: naisettevõtjad
  fi: naisyrittäjät
  fr: entrepreneuriat féminin
  ga: fiontraithe ban
  hr: žensko poduzetništvo
  hu: női vállalkozók
  it: imprese femminili, imprenditoria femminile, imprenditrici
  lt: moterų verslas
  lv: sievietes uzņēmējas
  mt: intraprendituri nisa
  nl: vrouwelijke ondernemers
  pl: firmy kobiet, przedsiębiorczość kobiet
  pt: empreendedorismo feminino
  ro: antreprenoriat feminin
  sk: podnikanie žien
  sl: žensko podjetništvo
  sv: kvinnors företagande
  see: entrepreneur
  broader: company

young entrepreneurs:
  bg: млади предприемачи
  cs: mladí podnikatelé
  da: unge iværksættere
  de: Jungunternehmer, junge Unternehmer
  el: νέοι επιχειρηματίες
  en: young entrepreneurs
  es: jóvenes empresarios, jóvenes emprendedores
  et: noored ettevõtjad
  fi: nuoret yrittäjät
  fr: jeunes entrepreneurs
  ga: fiontraithe óga
  hr: mladi poduzetnici
  hu: fiatal vállalkozók
  it: imprese giovanili, imprenditoria giovanile
  lt: jaunieji verslininkai
  lv: jaunie uzņēmēji
  mt: intraprendituri żgħażagħ
  nl: jonge ondernemers
  pl: młodzi przedsiębiorcy
  pt: jovens empresários
  ro: tineri antreprenori
  sk: mladí podnikatelia
  sl: mladi podjetniki
  sv: unga företagare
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
  nl: straathandel, venters, ambulante handel, ventvergunning
  pl: handel obwoźny, handel uliczny
  see: market, market stall
  broader: merchant
  see nl: standplaatsvergunning

business centre:
  de: Gewerbezentrum, Gewerbehof
  en: business centre
  es: centro de empresas, centro de negocios
  fr: centre d'affaires
  it: centro affari
  nl: bedrijvencentrum, bedrijvencentra
  pl: centrum biznesu
  see: startup, business incubator, industrial estate, coworking

coworking:
  bg: коуъркинг
  cs: coworking
  da: kontorfællesskab
  de: Coworking, Coworking-Space
  el: coworking
  en: coworking, coworking space
  es: coworking, espacios de coworking, espacio de cotrabajo
  et: koostöötamiskeskus
  fi: coworking
  fr: coworking, espace de coworking
  hr: coworking
  hu: közösségi iroda
  it: coworking
  lt: bendradarbystės erdvė
  lv: kopstrādes telpa
  nl: coworking, flexwerkplek
  pl: coworking
  pt: coworking
  ro: coworking
  sk: coworking
  sl: coworking
  sv: coworking
  see: meeting room, business centre, business incubator, office space

new hires:
  de: Neueinstellungen
  en: new hires
  es: contratos laborales, contrataciones laborales, contratos registrados
  fr: embauches
  it: assunzioni, avviamenti al lavoro, avviamenti, attivazioni, assunti
  nl: aanwervingen
  pl: przyjęcia do pracy, nowo zatrudnieni
  see: recruitment, employment contract, job creation
  see it: comunicazioni obbligatorie

employment rate:
  bg: коефициент на заетост
  cs: míra zaměstnanosti
  da: beskæftigelsesfrekvens
  de: Erwerbstätigenquote, Beschäftigungsquote
  el: ποσοστό απασχόλησης
  en: employment rate
  es: tasa de empleo, tasa de ocupación laboral
  et: tööhõive määr
  fi: työllisyysaste
  fr: taux d'emploi
  hr: stopa zaposlenosti
  hu: foglalkoztatási ráta
  it: tasso di occupazione
  lt: užimtumo lygis
  lv: nodarbinātības līmenis
  nl: werkzaamheidsgraad, arbeidsparticipatie
  pl: wskaźnik zatrudnienia, stopa zatrudnienia
  pt: taxa de emprego
  ro: rata de ocupare
  sk: miera zamestnanosti
  sl: stopnja zaposlenosti
  sv: sysselsättningsgrad
  see: employment, activity rate, labour market

disability pension:
  bg: инвалидна пенсия
  cs: invalidní důchod
  da: førtidspension
  de: Erwerbsminderungsrente, Invalidenrente, Invaliditätsrente
  el: σύνταξη αναπηρίας
  en: disability pension
  es: pensión de invalidez, pensión de incapacidad, incapacidad permanente, paga por incapacidad
  et: töövõimetuspension
  fi: työkyvyttömyyseläke
  fr: pension d'invalidité
  ga: pinsean easláine
  hr: invalidska mirovina
  hu: rokkantsági nyugdíj
  it: pensioni di invalidità, pensione di inabilità
  lt: netekto darbingumo pensija
  lv: invaliditātes pensija
  mt: pensjoni tal-invalidità
  nl: invaliditeitsuitkering
  pl: renta inwalidzka, ?renty, renciści
  pt: pensão de invalidez
  ro: pensie de invaliditate
  sk: invalidný dôchodok
  sl: invalidska pokojnina
  sv: sjukersättning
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
  see: second-hand goods, market, second-hand shop, product reuse, producers' market, Christmas market, market hall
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
  see: market, producers' market, flea market, market hall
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
  bg: фермерски продукти
  cs: regionální potraviny, regionální produkt, farmářské produkty
  da: lokale fødevarer, regionale fødevarer, lokale råvarer
  de: regionale Produkte, regionale Lebensmittel
  el: τοπικά προϊόντα
  en: local produce, typical products, regional food, local food
  es: productos típicos, productos locales, productos de proximidad, kilómetro cero, km 0
  et: kohalik toit, talutoit
  fi: lähiruoka, lähiruoan
  fr: produits du terroir, produits régionaux, produits locaux
  ga: bia áitiúil, táirgí áitiúla
  hr: domaći proizvodi
  hu: helyi termék
  it: prodotti tipici, km zero, prodotti a km0, chilometro zero, prodotti enogastronomici
  lt: ūkininkų produkcija
  lv: vietējie produkti, zemnieku produkti
  mt: prodotti lokali
  nl: streekproducten
  pl: produkty regionalne, produkty lokalne, produkt regionalny
  pt: produtos regionais, produtos locais, km zero
  ro: produse locale
  sk: regionálne potraviny, lokálne potraviny, farmárske výrobky
  sl: lokalna hrana
  sv: närproducerad mat, lokalproducerat
  see: protected designation of origin, food, farm shop, geographical indication, producers' market, short supply chain, regional cuisine
  broader: food
  see de: Spezialitäten

regional cuisine:
  de: regionale Küche, regionale Spezialitäten, typische Gerichte
  en: regional cuisine, traditional dishes, local specialities
  es: platos típicos, cocina regional, cocina tradicional
  fr: cuisine régionale, plats typiques, spécialités régionales
  it: piatti tipici, cucina tipica, ricette della tradizione, ricette tradizionali
  nl: streekgerechten, regionale keuken
  pl: potrawy regionalne, kuchnia regionalna, tradycyjne potrawy
  see: local produce

sustainable food:
  de: nachhaltige Ernährung, nachhaltig essen
  en: sustainable food
  es: alimentación sostenible, comida sostenible
  fr: alimentation durable
  it: alimentazione sostenibile, cibo sostenibile
  nl: duurzame voeding, duurzaam eten
  pl: zrównoważona żywność, zrównoważone odżywianie
  see: local produce, organic food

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
  it: cave, cava, attività estrattive
  lt: karjeras
  lv: karjers
  mt: barriera
  nl: steengroeve, groeve, ontginningsgebied
  pl: kamieniołom, kamieniołomy, kamieniołomu
  pt: pedreira
  ro: carieră de piatră
  sk: kameňolom, lom
  sl: kamnolom, kamnolomi
  sv: stenbrott
  see: mining, gravel pit, miner
  broader: mining
  see it: piano cave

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
  see: property price, farmland prices
  broader: property price
  see it: valori agricoli

Ethereum:
  da: Ethereum
  de: Ethereum
  en: Ethereum
  es: Ethereum
  fi: Ethereum
  fr: Ethereum
  hu: Ethereum
  it: Ethereum
  nl: Ethereum
  pl: Ethereum
  sv: Ethereum
  see: cryptocurrency
  broader: cryptocurrency

Stripe:
  de: Stripe
  en: Stripe
  es: Stripe
  fr: Stripe
  it: Stripe
  nl: Stripe
  pl: Stripe
  see: online payment
  broader: online payment

prepaid card:
  de: Prepaidkarte
  en: prepaid card
  es: tarjeta prepago
  fr: carte bancaire prépayée
  it: carta prepagata
  nl: prepaidkaart
  pl: karta przedpłacona
  see: payment card
  broader: payment card

dollar:
  da: dollar
  de: Dollar
  en: dollar
  es: dólar, dólares
  et: dollar
  fr: dollar
  ga: dollar
  it: dollaro
  nl: dollar
  pl: dolar
  pt: dólar
  sv: dollar
  see: currency
  broader: currency

professional indemnity:
  de: Berufshaftpflicht
  en: professional indemnity
  es: responsabilidad civil profesional
  fr: responsabilité civile professionnelle, assurance RC pro
  it: RC professionale
  nl: beroepsaansprakelijkheid
  pl: OC zawodowe
  see: liability insurance
  broader: liability insurance

seed funding:
  da: startkapital
  de: Startkapital
  en: seed funding
  es: capital semilla
  fr: capital d'amorçage
  it: capitale di avviamento
  nl: startkapitaal
  pl: kapitał zalążkowy
  sv: startkapital
  see: venture capital
  broader: venture capital

fixed-term deposit:
  bg: срочен депозит
  de: Festgeld
  el: προθεσμιακή κατάθεση
  en: fixed-term deposit
  es: depósitos a plazo
  fr: dépôt à terme
  hr: oročena štednja
  hu: lekötött betét
  it: deposito vincolato
  nl: termijndeposito
  pl: lokata terminowa
  pt: depósito a prazo
  sk: termínovaný vklad
  see: savings
  broader: savings

asset freeze:
  de: Einfrieren von Vermögen
  en: asset freeze
  es: congelación de activos
  fr: gel des avoirs
  it: congelamento dei beni
  nl: bevriezing van tegoeden
  pl: zamrożenie aktywów
  see: sanctions
  broader: sanctions

machine monitoring:
  de: Maschinenüberwachung
  en: machine monitoring
  es: monitorización de máquinas
  fr: surveillance des machines
  it: monitoraggio dei macchinari
  nl: machinemonitoring
  pl: monitoring maszyn
  pt: monitorização de máquinas
  ro: monitorizarea utilajelor
  sv: maskinövervakning
  see: condition monitoring, machine data
  broader: condition monitoring

composite material:
  de: Verbundwerkstoff
  en: composite material
  es: materiales compuestos, composites
  fr: matériaux composites, composites
  it: materiali compositi
  nl: composietmateriaal
  pl: kompozyty
  see: material
  broader: material

stainless steel:
  de: Edelstahl
  en: stainless steel
  es: acero inoxidable
  fr: inox, acier inoxydable
  it: inox, acciaio inossidabile
  mt: stainless steel
  nl: roestvrij staal
  pl: stal nierdzewna
  pt: inox
  ro: inox
  see: steel
  broader: steel

PVC:
  de: PVC
  en: PVC
  es: PVC
  fr: PVC
  it: PVC
  nl: PVC
  pl: PVC
  pt: PVC
  ro: PVC
  see: plastic
  broader: plastic

office furniture:
  de: Büromöbel
  en: office furniture
  es: muebles de oficina
  fr: mobilier de bureau
  it: mobili per ufficio
  nl: kantoormeubilair
  pl: meble biurowe
  see: furniture
  broader: furniture

electrical engineering:
  de: Elektrotechnik
  en: electrical engineering
  es: ingeniería eléctrica
  fr: génie électrique
  it: elettrotecnica
  nl: elektrotechniek
  pl: elektrotechnika
  see: engineering, electronics
  broader: engineering

IFC:
  de: IFC
  en: IFC, IFC model
  es: IFC
  fr: IFC
  it: IFC
  nl: IFC
  pl: IFC
  see: building information modelling
  broader: building information modelling

stairlift:
  de: Treppenlift
  en: stairlift
  es: salvaescaleras
  fr: monte-escalier
  it: montascale
  nl: traplift
  pl: winda schodowa
  see: lift
  broader: lift

advertising agency:
  da: reklamebureau
  de: Werbeagentur
  el: διαφημιστική εταιρεία
  en: advertising agency
  es: agencia de publicidad
  et: reklaamibüroo
  fi: mainostoimisto
  fr: agence de publicité
  hu: reklámügynökség
  it: agenzia pubblicitaria
  nl: reclamebureau
  pl: agencja reklamowa
  sv: reklambyrå
  see: advertising, marketing

combustion engine:
  de: Verbrennungsmotor
  en: combustion engine
  es: motor de combustión
  fr: moteur thermique
  it: motore a combustione
  nl: verbrandingsmotor
  pl: silnik spalinowy
  see: engine
  broader: engine

dishwasher:
  de: Geschirrspüler
  en: dishwasher
  es: lavavajillas, lavaplatos
  fr: lave-vaisselle
  it: lavastoviglie
  nl: vaatwasser, afwasmachine
  pl: zmywarka
  see: household appliance
  broader: household appliance

vacuum cleaner:
  de: Staubsauger
  en: vacuum cleaner
  es: aspiradora
  fr: aspirateur
  it: aspirapolvere
  nl: stofzuiger
  pl: odkurzacz
  see: household appliance
  broader: household appliance

perfume:
  de: Parfüm
  en: perfume
  es: perfume
  fr: parfum
  hu: parfüm
  it: profumo
  nl: parfum
  pl: perfumy
  pt: perfume
  ro: parfum
  sk: parfum
  sl: parfum
  see: cosmetics
  broader: cosmetics

export licence:
  de: Ausfuhrgenehmigung
  en: export licence
  es: licencia de exportación
  fr: licence d'exportation
  it: licenza di esportazione
  nl: exportvergunning
  pl: pozwolenie na wywóz
  see: export control
  broader: export control

judicial auction:
  de: gerichtliche Versteigerung
  en: judicial auction
  es: subastas judiciales
  fr: vente judiciaire
  it: asta giudiziaria, aste giudiziarie
  nl: executieveiling
  pl: licytacja sądowa
  see: auction
  broader: auction

ZUGFeRD:
  de: ZUGFeRD
  en: ZUGFeRD
  es: ZUGFeRD
  fr: ZUGFeRD
  it: ZUGFeRD
  nl: ZUGFeRD
  pl: ZUGFeRD
  see: e-invoicing, invoice
  broader: e-invoicing
