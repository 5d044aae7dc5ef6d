# Businesses, work and farming: narrow subjects of open data portals. See ../../compile.c.

exports:
  de: Export, Ausfuhr, Ausfuhren, Exporte, Warenausfuhr
  en: exports
  es: exportación, exportaciones
  fr: exportations
  it: esportazioni, esportati, export
  nl: export, ?uitvoer, goederenuitvoer
  pl: eksport
  see: foreign trade

imports:
  de: Einfuhr, Einfuhren, Importe, Import, Wareneinfuhr
  en: imports
  es: importación, importaciones
  fr: importations
  it: importazioni, ?importati
  nl: import, goedereninvoer, ?invoer
  pl: import towarów, import
  see: foreign trade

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

handicrafts:
  de: Kunsthandwerk
  en: handicrafts
  es: artesanía
  fr: artisanat d'art, métiers d'art
  it: artigianato artistico
  pl: rękodzieło, rzemiosło artystyczne
  see: craft business, decorative arts

entrepreneur:
  de: Unternehmer, Unternehmerin, Gewerbetreibende
  en: entrepreneur
  es: empresario, emprendedor
  fr: entrepreneur, chef d'entreprise
  it: imprenditori, imprenditore
  nl: ondernemer
  pl: przedsiębiorca, przedsiębiorcy
  see: startup, self-employment

women-owned business:
  de: Unternehmerinnen, frauengeführte Unternehmen, von Frauen geführte Unternehmen
  en: women-owned business
  es: mujeres empresarias, empresarias, mujeres emprendedoras
  fr: entrepreneuriat féminin
  it: imprese femminili, imprenditoria femminile, imprenditrici
  nl: vrouwelijke ondernemers
  pl: firmy kobiet, przedsiębiorczość kobiet
  see: entrepreneur

young entrepreneurs:
  de: Jungunternehmer, junge Unternehmer
  en: young entrepreneurs
  es: jóvenes empresarios, jóvenes emprendedores
  fr: jeunes entrepreneurs
  it: imprese giovanili, imprenditoria giovanile
  nl: jonge ondernemers
  pl: młodzi przedsiębiorcy
  see: startup

merchant:
  de: ?Händler, Kaufleute, Einzelhändler
  en: merchant, shopkeeper
  es: comerciante
  fr: commerçant
  it: commercianti, commerciante
  nl: handelaar, winkelier
  pl: kupcy, sklepikarze
  see: retail

street vendor:
  de: Straßenhändler, Reisegewerbe
  en: street vendor
  es: venta ambulante
  fr: commerce ambulant
  it: commercio ambulante, ambulanti, commercio su aree pubbliche, commercio su area pubblica, commercio itinerante
  nl: straathandel, venters, ambulante handel
  pl: handel obwoźny, handel uliczny
  see: street market

business centre:
  de: Gewerbezentrum, Gewerbehof
  en: business centre
  es: centro de empresas, centro de negocios
  fr: centre d'affaires
  it: centro affari
  nl: bedrijvencentrum, bedrijvencentra
  pl: centrum biznesu
  see: startup, business incubator

business incubator:
  de: Gründerzentrum
  en: business incubator
  es: vivero de empresas
  fr: pépinière d'entreprises
  it: incubatore di imprese
  nl: bedrijfsincubator
  pl: inkubator przedsiębiorczości
  see: business centre

coworking:
  de: Coworking
  en: coworking
  es: coworking
  fr: coworking
  it: coworking
  nl: coworking
  pl: coworking
  see: meeting room

new hires:
  de: Neueinstellungen
  en: new hires
  es: contratos laborales, contrataciones laborales, contratos registrados
  fr: embauches
  it: assunzioni, avviamenti al lavoro, avviamenti, attivazioni, assunti
  nl: aanwervingen
  pl: przyjęcia do pracy
  see: recruitment, employment contract

dismissal:
  de: Entlassung, Entlassungen
  en: dismissal
  es: despido
  fr: licenciement
  it: licenziamenti, licenziati
  nl: ontslag, ontslagen
  pl: zwolnienia z pracy
  see: termination of employment, mass redundancy

employment rate:
  de: Erwerbstätigenquote, Beschäftigungsquote
  en: employment rate
  es: tasa de empleo, tasa de ocupación laboral
  fr: taux d'emploi
  it: tasso di occupazione
  nl: werkzaamheidsgraad, arbeidsparticipatie
  pl: wskaźnik zatrudnienia, stopa zatrudnienia
  see: employment

job centre:
  de: Arbeitsamt, Arbeitsagentur, Jobcenter, Agentur für Arbeit
  en: job centre
  es: oficina de empleo, oficinas del paro
  fr: agence pour l'emploi
  it: centro per l'impiego, centri per l'impiego
  nl: werkwinkel, arbeidsbureau, VDAB, UWV
  pl: urząd pracy, urzędy pracy
  see: job search

strike:
  de: Streik, Streiks
  en: strike
  es: huelga
  fr: grève
  it: sciopero
  nl: staking
  pl: strajk
  see: trade union

disability pension:
  de: Erwerbsminderungsrente, Invalidenrente, Invaliditätsrente
  en: disability pension
  es: pensión de invalidez, pensión de incapacidad, incapacidad permanente
  fr: pension d'invalidité
  it: pensioni di invalidità
  nl: invaliditeitsuitkering
  pl: renta inwalidzka, ?renty, renciści
  see: pension, disability, pensioner

newsstand:
  de: Zeitungskiosk
  en: newsstand
  es: quiosco de prensa
  fr: kiosque à journaux
  it: edicola, edicole, rivendite di giornali
  nl: krantenwinkel, dagbladhandel
  pl: kiosk z prasą, kioski z gazetami
  see: kiosk

tobacconist:
  de: Tabakladen, ?Trafik
  en: tobacconist
  es: estanco
  fr: bureau de tabac
  it: tabaccheria, tabaccai
  nl: tabakswinkel
  pl: sklep tytoniowy
  see: kiosk

bookshop:
  de: Buchhandlung, Buchladen
  en: bookshop
  es: librería
  fr: librairie
  it: libreria
  nl: boekhandel, boekwinkel
  pl: księgarnia
  see: book

laundry:
  de: Wäscherei
  en: laundry
  es: lavandería
  fr: blanchisserie
  it: lavanderia
  nl: wasserij
  pl: pralnia
  see: cleaning service, launderette

launderette:
  de: Waschsalon
  en: launderette, laundromat
  es: lavandería autoservicio
  fr: laverie
  it: lavanderia a gettoni
  nl: wasserette, wassalon
  pl: pralnia samoobsługowa
  see: laundry

beauty salon:
  de: Kosmetikstudio, Schönheitssalon, Kosmetikstudios
  en: beauty salon
  es: centro de estética
  fr: institut de beauté
  it: estetisti, centro estetico, estetiste, estetista, centri estetici
  nl: schoonheidssalon, schoonheidsspecialist
  pl: salon kosmetyczny
  see: hairdresser

fishmonger:
  de: Fischgeschäft
  en: fishmonger
  es: pescadería
  fr: poissonnerie
  it: pescheria
  nl: viswinkel
  pl: sklep rybny
  see: fish

flea market:
  de: Flohmarkt, Trödelmarkt, Flohmärkte
  en: flea market
  es: rastrillo, mercado de pulgas, rastros
  fr: marché aux puces, ?brocante
  it: mercatino dell'usato
  nl: rommelmarkt, vlooienmarkt
  pl: pchli targ
  see: second-hand goods, market, street market

Christmas market:
  de: Weihnachtsmarkt, Weihnachtsmärkte, Christkindlmarkt
  en: Christmas market
  es: mercado navideño
  fr: marché de Noël
  it: mercatini di Natale
  nl: kerstmarkt
  pl: jarmark bożonarodzeniowy
  see: market, street market

pavement café:
  de: Außengastronomie, Schanigarten, Schanigärten, Freisitze, Straßencafés, Straßencafé
  en: pavement café, outdoor seating
  es: terrazas de hostelería, veladores, terrazas de bares, ?terrazas
  fr: terrasse de café
  it: dehors, tavolini
  nl: horecaterras, terrassen, horecaterrassen, terraszone
  pl: ogródek gastronomiczny, ogródki gastronomiczne, ogródki letnie
  see: restaurant, beer garden

slaughterhouse:
  de: Schlachthof
  en: slaughterhouse
  es: matadero
  fr: abattoir
  it: macello, mattatoio
  nl: slachthuis
  pl: ubojnia, rzeźnia
  see: meat

vineyard:
  de: Weinberg, Rebfläche
  en: vineyard
  es: viñedo
  fr: vignoble
  it: vigneto, vigneti
  nl: wijngaard
  pl: winnica
  see: wine

orchard:
  de: Obstgarten, Streuobstwiese
  en: orchard
  es: huerto frutal
  fr: verger
  it: frutteto
  nl: boomgaard
  pl: sad owocowy, sady
  see: fruit

local produce:
  de: regionale Produkte
  en: local produce, typical products
  es: productos típicos, productos locales
  fr: produits du terroir
  it: prodotti tipici
  nl: streekproducten
  pl: produkty regionalne, produkty lokalne
  see: protected designation of origin, food

quarry:
  de: Steinbruch
  en: quarry
  es: cantera
  fr: carrière de pierre
  it: cave
  nl: steengroeve, groeve
  pl: kamieniołom, kamieniołomy
  see: mining, gravel pit

gravel pit:
  de: Kiesgrube
  en: gravel pit
  es: graveras, gravera
  fr: gravière
  it: cava di ghiaia
  nl: grindgroeve
  pl: żwirownia
  see: quarry, gravel

land value:
  de: Bodenrichtwert, Grundstückspreis, Bodenpreis
  en: land value
  es: valor del suelo, precio del suelo
  fr: valeur foncière, prix du foncier
  it: valore dei terreni
  nl: grondprijs, grondprijzen
  pl: ceny gruntów, ceny działek
  see: property price
