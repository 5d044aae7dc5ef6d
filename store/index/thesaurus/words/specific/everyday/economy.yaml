# Business, shops, money and work: everyday words. See ../../../compile.c.

insurance broker:
  de: Versicherungsmakler, Versicherungsvermittler
  en: insurance broker
  es: mediador de seguros, correduría de seguros
  fr: courtier en assurance
  it: intermediario assicurativo
  nl: verzekeringsmakelaar
  pl: broker ubezpieczeniowy
  pt: corretor de seguros
  ro: broker de asigurări
  see: insurance, insurance agent, insurer

insurance agent:
  de: Versicherungsvertreter
  en: insurance agent
  es: agente de seguros
  fr: agent d'assurance
  it: agente assicurativo
  nl: verzekeringsagent
  pl: agent ubezpieczeniowy
  pt: mediador de seguros
  see: insurance broker

insurance premium:
  de: Versicherungsprämie, Versicherungsbeitrag
  en: insurance premium
  es: prima de seguro
  fr: prime d'assurance
  it: premio assicurativo
  nl: verzekeringspremie
  pl: składka ubezpieczeniowa
  see: insurance

insured persons:
  de: Versicherte
  en: insured persons
  es: ?asegurados
  fi: vakuutettu
  fr: ?assurés
  it: ?assicurati
  nl: verzekerden
  pl: ?ubezpieczeni
  see: insurance

accident insurance:
  de: Unfallversicherung
  en: accident insurance
  es: seguro de accidentes
  fr: assurance accident
  it: assicurazione infortuni
  nl: ongevallenverzekering
  pl: ubezpieczenie wypadkowe
  see: insurance
  broader: insurance

bank branch:
  de: Bankfiliale
  en: bank branch
  es: sucursal bancaria, oficina bancaria
  fr: agence bancaire
  it: sportelli bancari, filiale bancaria
  nl: bankkantoor, bankkantoren
  pl: oddział banku, placówka bankowa
  see: bank
  broader: bank

bank deposit:
  de: Bankeinlagen, Spareinlagen
  en: bank deposit
  es: depósito bancario
  fr: dépôt bancaire
  it: depositi bancari
  nl: deposito, bankdeposito
  pl: depozyt bankowy, lokata
  see: savings, savings account
  broader: savings

bureau de change:
  de: Wechselstube
  en: bureau de change
  es: casa de cambio
  fr: bureau de change
  it: cambiavalute
  nl: wisselkantoor
  pl: kantor
  see: currency
  broader: currency exchange

bad loans:
  de: notleidende Kredite, faule Kredite
  el: κόκκινα δάνεια
  en: bad loans, non-performing loans
  es: créditos dudosos
  fr: créances douteuses
  it: sofferenze bancarie, crediti deteriorati, ?sofferenze
  nl: probleemleningen
  pl: kredyty zagrożone
  see: loan
  broader: loan

protested bills:
  de: Wechselprotest, geplatzte Wechsel
  en: protested bills
  es: efectos impagados
  fr: protêt
  it: ?protesti, protesti cambiari, cambiali protestate
  nl: geprotesteerde wissels
  pl: protest weksla

share capital:
  de: Stammkapital, Grundkapital
  en: share capital
  es: capital social
  fr: capital social
  it: capitale sociale
  nl: aandelenkapitaal
  pl: kapitał zakładowy
  broader: equity capital

equity capital:
  de: Eigenkapital
  en: equity capital
  es: fondos propios, patrimonio neto
  fr: capitaux propres, fonds propres
  it: patrimonio netto
  nl: eigen vermogen
  pl: kapitał własny

liabilities:
  de: Verbindlichkeiten, Passiva
  en: liabilities
  es: pasivo
  fr: passif
  it: passività
  nl: passiva
  pl: pasywa, zobowiązania
  see: debt
  broader: debt

receivables:
  cs: pohledávka
  de: Forderungen
  en: receivables
  es: cuentas a cobrar
  fi: saatavat
  fr: créances
  it: crediti commerciali
  nl: vorderingen
  pl: należności, wierzytelności
  ro: creanțe
  sk: pohľadávka
  sl: terjatve
  sv: fordringar
  see: debt, debtor, debt collection, debt enforcement

value added:
  de: Wertschöpfung, Bruttowertschöpfung
  en: value added, gross value added
  es: valor añadido, VAB, valor añadido bruto
  fr: valeur ajoutée, valeur ajoutée brute
  it: valore aggiunto, valore aggiunto lordo
  nl: toegevoegde waarde
  pl: wartość dodana, wartość dodana brutto
  pt: valor acrescentado bruto
  see: gross domestic product

foreign investment:
  de: Direktinvestitionen, Auslandsinvestitionen
  en: foreign investment, foreign direct investment
  es: inversión extranjera
  fr: investissements étrangers
  it: investimenti esteri
  nl: buitenlandse investeringen
  pl: inwestycje zagraniczne
  see: investment
  broader: investment

business tendency survey:
  de: Konjunkturumfrage
  en: business tendency survey
  es: encuesta de coyuntura
  fr: enquête de conjoncture
  it: indagine congiunturale
  nl: conjunctuurenquête
  pl: badanie koniunktury
  see: business climate
  broader: survey

sponsorship:
  de: Sponsoring, Sponsor
  en: sponsorship, sponsor
  es: patrocinador, mecenazgo
  fr: sponsoring
  it: sponsorizzazione
  nl: sponsoring
  pl: sponsoring
  ro: sponsorizare
  see: arts funding
  see fr: mécénat

accountant:
  de: Buchhalter
  en: accountant
  es: ?contable
  fr: expert-comptable
  it: ragioniere
  nl: boekhouder, accountant
  pl: księgowy
  see: accounting

new businesses:
  de: Unternehmensgründungen, Gewerbeanmeldungen, Neugründungen, Firmengründungen, Existenzgründungen, neue Firmen
  en: new businesses, business creation, business births
  es: creación de empresas, sociedades constituidas, empresas creadas, altas de empresas
  fr: créations d'entreprises
  it: nuove imprese, imprese iscritte, natalità delle imprese, iscrizioni imprese, imprese nate
  nl: oprichtingen, startende ondernemingen, starters, nieuwe bedrijven, opgerichte ondernemingen
  pl: nowe firmy, nowo zarejestrowane podmioty, zakładanie firm, nowo zarejestrowane firmy
  sv: nystartade företag
  see: startup, business demography, business closure, business statistics, starting a business
  broader: business demography
  see de: Existenzgründer

business demography:
  de: Unternehmensdemografie
  en: business demography
  es: demografía empresarial
  fr: démographie des entreprises
  it: ?nati-mortalità, ?iscrizioni e cessazioni
  nl: bedrijvendemografie
  pl: demografia przedsiębiorstw
  see: new businesses, business statistics
  broader: business statistics

active businesses:
  de: aktive Unternehmen
  en: active businesses
  es: empresas activas, tejido empresarial
  fr: entreprises actives
  it: imprese attive, consistenza imprese, stock imprese, imprese registrate
  nl: actieve ondernemingen, actieve bedrijven
  pl: aktywne przedsiębiorstwa
  see: business statistics, business directory, local unit, company
  broader: company
  see nl: btw-plichtige ondernemingen

local unit:
  de: Betriebsstätte, örtliche Einheit
  en: local unit, business establishment
  es: unidad local, establecimientos
  fi: toimipaikat
  fr: unité locale
  it: unità locali
  nl: vestiging, bedrijfsvestiging, bedrijfsvestigingen
  pl: jednostka lokalna
  see: active businesses

foreign-owned business:
  de: ausländische Unternehmen
  en: foreign-owned business, foreign companies
  es: empresas extranjeras
  fr: entreprises étrangères
  it: imprese straniere, imprese di stranieri
  nl: buitenlandse bedrijven, buitenlandse ondernemingen
  pl: firmy zagraniczne
  see: entrepreneur, migrant entrepreneurs
  broader: company

migrant entrepreneurs:
  de: ausländische Unternehmer
  en: migrant entrepreneurs, foreign entrepreneurs
  es: empresarios extranjeros
  fr: entrepreneurs étrangers
  it: imprenditori stranieri, imprenditoria straniera
  nl: buitenlandse ondernemers
  pl: przedsiębiorcy cudzoziemcy
  see: foreign-owned business
  broader: entrepreneur

limited company:
  cs: s.r.o, společnost s ručením omezeným
  da: ApS
  de: GmbH
  el: ΕΠΕ
  en: limited company, Ltd
  es: sociedad limitada, SL
  et: OÜ, osaühing
  fr: SARL
  hr: d.o.o, društvo s ograničenom odgovornošću
  hu: kft
  it: srl
  lt: UAB
  lv: SIA, sabiedrība ar ierobežotu atbildību
  nl: besloten vennootschap, bv
  pl: spółka z ograniczoną odpowiedzialnością
  pt: sociedade por quotas, Lda
  ro: SRL
  sk: s.r.o, spoločnosť s ručením obmedzeným
  sl: d.o.o, družba z omejeno odgovornostjo
  see: joint-stock company, incorporated company, company, legal form, company law, legal entity, company registration
  broader: company

incorporated company:
  de: Kapitalgesellschaft
  en: incorporated company
  es: sociedad de capital
  fr: société de capitaux
  it: società di capitali
  nl: kapitaalvennootschap
  pl: spółka kapitałowa
  see: limited company
  broader: company

joint-stock company:
  bg: акционерно дружество
  da: aktieselskab
  de: Aktiengesellschaft
  el: ΑΕ
  en: joint-stock company
  es: sociedad anónima, SA
  et: aktsiaselts, aktsiaseltsi
  fr: société anonyme
  it: società per azioni, SPA
  lt: akcinė bendrovė
  lv: akciju sabiedrība
  nl: naamloze vennootschap
  pl: spółka akcyjna
  see: limited company, legal form, company law, legal entity, company registration
  broader: company

sole proprietorship:
  bg: ЕТ
  da: enkeltmandsvirksomhed
  de: Einzelunternehmen
  en: sole proprietorship, sole trader
  es: empresario individual
  fi: toiminimi
  fr: entreprise individuelle
  it: impresa individuale, ditta individuale
  nl: eenmanszaak, eenmanszaken
  pl: jednoosobowa działalność, JDG
  sl: s.p
  see: self-employment, small business, microenterprise
  broader: company

listed company:
  de: börsennotierte Unternehmen
  en: listed company
  es: empresa cotizada
  fr: société cotée
  it: società quotata
  nl: beursgenoteerd
  pl: spółka giełdowa
  see: stock exchange
  broader: company

exporter:
  bg: износител
  de: Exporteur, Exportfirmen
  en: exporter
  es: empresas exportadoras, exportador
  fr: exportateur
  hr: izvoznik
  it: esportatore
  lv: eksportētājs
  mt: esportatur
  nl: exporteur
  pl: eksporter
  sl: izvoznik
  see: exports, foreign trade, imports, importer

importer:
  bg: вносител
  de: Importeur
  el: εισαγωγέας
  en: importer
  es: importador
  et: importija
  fi: maahantuoja
  fr: importateur
  hr: uvoznik
  it: importatore
  lv: importētājs
  mt: importatur
  nl: importeur, invoerder
  pl: importer
  sl: uvoznik
  see: imports, foreign trade, exports, exporter

shop sign:
  de: Ladenschild
  en: shop sign
  es: rótulo
  fr: enseigne
  it: insegna
  nl: uithangbord
  pl: szyld

vending machine:
  bg: вендинг машина, вендинг автомат
  cs: prodejní automat
  da: salgsautomat
  de: Verkaufsautomat, Warenautomat
  el: αυτόματος πωλητής
  en: vending machine
  es: máquina expendedora
  et: müügiautomaat, müügiautomaadi
  fi: myyntiautomaatti
  fr: distributeur automatique
  ga: meaisín díola
  hr: prodajni automat
  hu: árusító automata
  it: distributore automatico
  lt: prekybos automatas
  lv: tirdzniecības automāts
  mt: magna tal-bejgħ
  nl: verkoopautomaat
  pl: automat sprzedający, automat z napojami
  pt: máquina de venda automática, máquinas de venda
  ro: automat de vânzare
  sk: predajný automat
  sl: prodajni avtomat
  sv: varuautomat
  see: kiosk, convenience store, tobacconist

convenience store:
  da: nærbutik
  de: Nahversorger, Dorfladen, kleine Läden, Tante-Emma-Laden
  el: μίνι μάρκετ
  en: convenience store, corner shop, corner store
  es: comercio de proximidad, tiendas de barrio, comercio de barrio
  fi: lähikauppa
  fr: commerce de proximité, supérette
  it: esercizi di vicinato, negozio di vicinato, esercizio di vicinato, commercio di vicinato, negozi di vicinato
  nl: buurtwinkel, buurtwinkels, buurtsupermarkt, superette
  pl: sklep osiedlowy, małe sklepy
  sv: närbutik
  see: shop, kiosk, supermarket, grocery store, hypermarket, vending machine, tobacconist
  broader: grocery store

chain store:
  bg: търговска верига
  da: detailkæde, butikskæde
  de: Filialist, Handelskette
  en: chain store
  es: cadena de tiendas
  fi: kauppaketju
  fr: chaîne de magasins
  hr: trgovački lanac
  hu: bolthálózat, üzletlánc, bolthálózatok
  it: catena di negozi
  nl: winkelketen
  pl: sieć sklepów, sieć handlowa
  sv: butikskedja, handelskedja
  see: retail
  broader: shop

clothes shop:
  da: tøjbutik
  de: Bekleidungsgeschäft, Modegeschäft
  en: clothes shop, clothing store
  es: tienda de ropa
  et: rõivapood
  fr: magasin de vêtements
  hu: ruhabolt
  it: negozio di abbigliamento
  nl: kledingwinkel
  pl: sklep odzieżowy
  see: clothing, footwear, fashion
  broader: shop

furniture shop:
  de: Möbelhaus, Möbelgeschäft
  en: furniture shop
  es: tienda de muebles
  et: mööblipood
  fr: magasin de meubles
  hr: salon namještaja
  it: negozio di mobili
  nl: meubelwinkel
  pl: sklep meblowy
  see: furniture
  broader: shop

florist:
  bg: цветарски магазин
  cs: květinářství
  da: blomsterhandler
  de: Blumenladen, Florist
  el: ανθοπωλείο
  en: florist, flower shop
  es: floristería
  et: lillepood, lillepoe, lillepoodi
  fi: kukkakauppa
  fr: fleuriste
  ga: bláthadóir
  hr: cvjećarnica
  hu: virágbolt, virágboltok
  it: fioraio, fiorista
  lt: floristas
  lv: florists
  mt: fjurist
  nl: bloemist, bloemenwinkel
  pl: kwiaciarnia
  pt: florista
  ro: florărie
  sk: kvetinárstvo
  sl: cvetličarna
  sv: blomsterhandel, florist
  see: flowers, rose, ornamental plants, plant nursery, tulip
  broader: shop

garden centre:
  da: havecenter, havecentre
  de: Gartencenter
  en: garden centre, garden center
  es: centro de jardinería
  et: aiakeskus
  fi: puutarhamyymälä
  fr: jardinerie
  ga: ionad garraíodóireachta
  hu: kertészeti áruház
  it: garden center
  nl: tuincentrum, tuincentra
  pl: centrum ogrodnicze
  pt: centro de jardinagem
  sv: trädgårdscenter, trädgårdscentrum
  see: hardware store, plant nursery
  broader: shop

pet shop:
  de: Zoohandlung
  el: pet shop
  en: pet shop
  es: tienda de animales
  et: lemmikloomapood, loomapood, lemmikloomapoe, lemmikloomapoodi
  fr: animalerie
  it: negozio di animali
  lv: zooveikals
  mt: pet shop
  nl: dierenwinkel
  pl: sklep zoologiczny
  see: pet, cat, rabbit, hare
  broader: shop

toy shop:
  da: legetøjsbutik
  de: Spielwarengeschäft
  el: παιχνιδάδικο
  en: toy shop
  es: juguetería
  et: mänguasjapood, mänguasjapoe, mänguasjapoodi
  fi: lelukauppa
  fr: magasin de jouets
  hu: játékbolt, játékboltok
  it: negozio di giocattoli
  nl: speelgoedwinkel
  pl: sklep z zabawkami
  pt: loja de brinquedos
  ro: magazin de jucării
  sv: leksaksaffär
  see: toy
  broader: shop

drugstore:
  de: Drogerie
  en: drugstore
  es: droguería
  fr: droguerie
  it: drogheria
  nl: drogist, drogisterij
  pl: drogeria
  see: pharmacy
  broader: shop

charity shop:
  de: Charity-Shop
  en: charity shop
  es: tienda solidaria
  fr: boutique solidaire
  ga: siopa carthanachta
  it: negozio solidale
  nl: liefdadigheidswinkel
  pl: sklep charytatywny
  see: second-hand goods, second-hand shop
  broader: second-hand shop

second-hand shop:
  cs: sekáč
  da: genbrugsbutik
  de: Secondhandladen, Gebrauchtwarenladen, Gebrauchtwarenläden
  en: second-hand shop, thrift shop
  es: tienda de segunda mano
  et: taaskasutuspood, kaltsukas
  fr: friperie, ressourcerie
  hu: turkáló
  it: negozio dell'usato
  lv: lietotu preču veikals
  nl: kringloopwinkel, kringwinkel, tweedehandswinkel, rommelwinkel
  pl: lumpeks
  see: charity shop, second-hand goods, flea market, product reuse
  broader: shop

copy shop:
  de: Copyshop
  en: copy shop
  es: copistería
  fr: reprographie
  it: copisteria
  nl: copyshop
  pl: punkt ksero
  see: printing

dry cleaner:
  bg: химическо чистене
  cs: čistírna oděvů
  de: chemische Reinigung
  en: dry cleaner
  es: tintorería
  fr: pressing
  hr: kemijska čistionica
  it: tintoria, lavasecco
  nl: stomerij, droogkuis
  pl: pralnia chemiczna
  sk: čistiareň odevov
  sl: kemična čistilnica
  see: laundry, cleaning service, cleaner
  broader: laundry

nail salon:
  de: Nagelstudio
  en: nail salon
  es: salón de uñas
  fi: kynsistudio
  fr: onglerie
  it: centro unghie
  nl: nagelstudio
  pl: salon paznokci
  sv: nagelsalong
  see: beauty salon, hairdresser
  broader: beauty salon

betting shop:
  de: Wettbüro
  en: betting shop, bookmaker
  es: casa de apuestas, casas de apuestas
  fr: bureau de paris
  it: sala scommesse
  nl: wedkantoor
  pl: zakład bukmacherski, bukmacher
  see: gambling, betting
  broader: betting

pastry shop:
  de: Konditorei
  el: ζαχαροπλαστείο
  en: pastry shop, confectioner
  es: pastelería, confitería
  fr: pâtisserie
  it: pasticceria
  lv: konditoreja
  nl: banketbakker
  pl: cukiernia
  pt: pastelaria
  ro: patiserie, cofetărie
  see: bakery, bread, sweets, cake, flour, chocolate, biscuit, ice cream
  broader: shop

snack bar:
  de: Imbissbude, Imbissstand, Imbiss
  en: snack bar
  es: bocatería
  fr: snack
  it: tavola calda, paninoteca
  nl: cafetaria, snackbar
  pl: bar przekąskowy, budki z jedzeniem, mała gastronomia
  see: fast food, kebab shop, chip shop
  see es: churrería
  broader: restaurant

chip shop:
  de: Pommesbude
  en: chip shop
  es: puesto de patatas fritas
  fr: friterie
  it: friggitoria
  nl: frituur
  pl: frytkarnia
  see: snack bar
  broader: snack bar

kebab shop:
  de: Dönerladen, Dönerläden
  en: kebab shop
  es: kebab
  fr: kebab
  it: kebab
  nl: kebabzaak
  pl: kebab
  see: snack bar
  broader: snack bar

takeaway:
  de: zum Mitnehmen
  en: takeaway
  es: comida para llevar
  fr: vente à emporter
  it: asporto
  mt: take away
  nl: afhaalmaaltijd, afhaalrestaurant
  pl: na wynos
  see: restaurant
  broader: restaurant

food delivery:
  de: Essenslieferung
  en: food delivery
  es: reparto de comida
  et: toidukuller
  fr: livraison de repas
  it: consegna di cibo
  nl: maaltijdbezorging
  pl: dowóz jedzenia
  broader: delivery

canteen:
  bg: столова
  cs: jídelna
  de: Kantine
  en: canteen
  es: comedor, cantina
  fi: ruokala
  fr: cantine
  it: mensa
  nl: kantine
  pl: stołówka, stołówek
  pt: ?cantina, refeitório
  ro: ?cantină
  sk: jedáleň, jedálne, kantína
  see: school meals

caterer:
  de: Catering, Partyservice
  en: caterer, catering
  es: catering
  et: catering, toitlustaja
  fr: traiteur
  it: catering
  nl: catering, traiteur
  pl: catering
  see: restaurant, café, pizzeria, bar
  broader: hospitality industry

hospitality industry:
  de: Gastgewerbe, Gastwirte
  en: hospitality industry
  es: hostelería, hosteleros
  fr: hôtellerie-restauration
  it: alloggio e ristorazione
  nl: horeca, horecazaken, horecabedrijven, horecagelegenheden
  pl: zakwaterowanie i gastronomia
  see: restaurant, hotel, food and drink establishments, pub, café

food and drink establishments:
  de: Gastronomiebetriebe
  en: food and drink establishments
  es: establecimientos de restauración
  fr: établissements de restauration
  it: pubblici esercizi, esercizi pubblici, somministrazione di alimenti e bevande, somministrazione alimenti, esercizi di somministrazione
  nl: eet- en drinkgelegenheden
  pl: lokale gastronomiczne
  see: hospitality industry, restaurant, pub, café
  broader: hospitality industry

menu:
  de: Speisekarte, Speiseplan
  en: menu
  es: menú
  fr: menu
  it: menù
  nl: menukaart, menu
  pl: jadłospis

alcohol licence:
  bg: лиценз за алкохол
  da: alkoholbevilling, bevilling til servering, spiritusbevilling
  de: Schankerlaubnis, Gaststättenerlaubnis, Alkohollizenz, Alkohollizenzen
  en: alcohol licence
  es: licencia de alcohol
  fi: anniskelulupa, anniskeluluvan
  fr: licence de débit de boissons, licence IV
  it: licenza alcolici
  nl: drankvergunning, alcoholvergunning, drank- en horecavergunning
  pl: zezwolenie na sprzedaż alkoholu, koncesje na alkohol, zezwolenia na sprzedaż alkoholu, koncesja na alkohol, koncesja alkoholowa
  sv: serveringstillstånd, alkoholtillstånd
  see: trade licence
  see it: vendita di alcolici
  broader: permit

closing time:
  de: Sperrstunde, Ladenschluss
  en: closing time
  es: horario de cierre
  fr: heure de fermeture
  it: orario di chiusura
  nl: sluitingsuur, sluitingstijd
  pl: godzina zamknięcia
  see: opening hours
  broader: opening hours

producers' market:
  bg: фермерски пазар
  cs: farmářské trhy
  de: Bauernmarkt
  en: producers' market, farmers' market
  es: mercado de productores, mercado de agricultores
  et: taluturud, taluturg
  fr: marché de producteurs
  ga: margadh feirmeoirí
  hu: őstermelői piac, termelői piac
  it: mercato contadino
  lt: ūkininkų turgelis, ūkininkų turgus
  lv: zemnieku tirgus
  mt: suq tal-bdiewa
  nl: boerenmarkt
  pl: targ rolny
  pt: mercado de produtores
  ro: piața țărănească
  sk: farmárske trhy
  sl: kmečka tržnica
  sv: bondens marknad
  see: market, farm shop, local produce, short supply chain, flea market, Christmas market, market hall
  broader: market

market trader:
  de: Marktbeschicker, Markthändler
  en: market trader
  es: vendedor ambulante
  fr: commerçant non sédentaire
  it: operatore mercatale
  nl: marktkramer, marktkoopman
  pl: handlarz targowy
  see: market stall, market, showman
  broader: merchant

showman:
  de: Schausteller
  en: showman, fairground operator
  es: feriante
  fr: forain
  it: giostraio
  nl: foorkramers
  see: market trader

clearance sale:
  bg: разпродажба
  cs: výprodej
  da: udsalg
  de: Schlussverkauf, Ausverkauf
  en: clearance sale
  es: rebajas
  fr: ?soldes
  hr: rasprodaja
  it: ?saldi
  lt: išpardavimas
  lv: izpārdošana
  nl: uitverkoop, solden
  pl: wyprzedaż
  pt: saldos
  sk: výpredaj
  sl: razprodaja
  see: discount, coupon
  broader: discount
  see it: vendita di liquidazione

shopping basket:
  bg: потребителска кошница
  cs: spotřební koš
  de: Warenkorb
  el: καλάθι καταναλωτή
  en: shopping basket, basket of goods
  es: cesta de la compra
  et: ostukorv
  fr: panier de consommation
  hr: potrošačka košarica
  hu: fogyasztói kosár
  it: paniere, carrello della spesa
  nl: boodschappenmand
  pl: koszyk zakupów
  pt: cabaz de compras
  ro: coș de consum
  sk: spotrebný kôš
  see: price index, cost of living, consumer prices, food prices

selling price:
  de: Verkaufspreis
  en: selling price
  es: precio de venta
  fr: prix de vente
  it: prezzo di vendita
  nl: verkoopprijs, verkoopprijzen
  pl: cena sprzedaży
  see: price
  broader: price

construction costs:
  de: Baukosten, Baupreise
  en: construction costs
  es: costes de construcción
  fr: coût de la construction
  it: costo di costruzione
  nl: bouwkosten
  pl: koszty budowy
  see: price list, construction price list

gold:
  bg: злато
  cs: zlato
  da: guld
  de: Gold
  el: χρυσός
  en: gold
  es: oro
  fi: kulta
  fr: ?or
  ga: ór
  hr: zlato
  it: oro
  lt: auksas
  lv: zelts
  mt: deheb
  nl: goud
  pl: ?złoto
  sk: zlato
  sl: zlato
  sv: guld
  see: metal, commodity price, commodity exchange, gold price, oil price, aluminium, silver, copper
  broader: metal

silver:
  bg: сребро
  cs: stříbro
  da: sølv
  de: Silber
  en: silver
  es: plata
  et: hõbe
  fi: hopea
  fr: ?argent
  hr: srebro
  hu: ezüst
  it: argento
  lt: sidabras
  lv: sudrabs
  mt: fidda
  nl: zilver
  pl: srebro
  sk: striebro
  sl: srebro
  sv: silver
  see: metal, aluminium, copper, gold, zinc, scrap metal
  broader: metal

ceramics:
  bg: керамика
  cs: keramika
  da: keramik
  de: Keramik
  el: κεραμικά
  en: ceramics, pottery
  es: cerámica, alfarería
  et: keraamika
  fi: keramiikka
  fr: céramique, poterie
  ga: ceirmeach
  hr: keramika
  hu: kerámia
  it: ceramica
  lt: keramika
  lv: keramika
  mt: ċeramika
  nl: keramiek, aardewerk
  pl: ceramika
  pt: cerâmica
  ro: ceramică
  sk: keramika
  sl: keramika
  sv: keramik
  see: glass, porcelain, glazier
  see de: Töpferei

rubber:
  de: Gummi, Kautschuk
  en: rubber
  es: caucho, goma
  fr: caoutchouc
  it: gomma
  nl: rubber
  pl: guma, kauczuk
  pt: borracha
  ro: cauciuc
  see: plastic, polymer, injection moulding

sawmill:
  cs: pila na dřevo
  da: savværk
  de: Sägewerk
  el: πριστήριο
  en: sawmill
  es: aserradero
  et: saeveski
  fi: saha
  fr: scierie
  ga: muileann sábhadóireachta
  hr: pilana
  hu: fűrészüzem
  it: segheria
  lt: lentpjūvė
  lv: kokzāģētava
  nl: zagerij, houtzagerij
  pl: tartak
  pt: serração
  sk: píla
  sl: žaga
  sv: sågverk
  see: wood, wood industry, joiner, carpenter
  broader: wood industry

foundry:
  cs: slévárna
  da: støberi
  de: Gießerei
  el: χυτήριο
  en: foundry
  es: fundición
  fi: valimo
  fr: fonderie
  hr: ljevaonica
  hu: öntöde
  it: fonderia
  lt: liejykla
  lv: lietuve
  nl: gieterij
  pl: odlewnia
  pt: fundição
  ro: turnătorie
  sk: zlievareň
  sl: livarna
  sv: gjuteri
  see: metalworking, welding, welder, locksmith, blacksmith, metallurgy
  broader: metalworking

washing machine:
  cs: pračka
  da: vaskemaskine
  de: Waschmaschine
  el: πλυντήριο
  en: washing machine
  es: lavadora
  et: pesumasin
  fi: pesukone
  fr: machine à laver, lave-linge
  ga: meaisín níocháin
  hr: perilica
  hu: mosógép
  it: lavatrice
  lt: skalbimo mašina
  lv: veļas mašīna
  mt: washing machine, magna tal-ħasil
  nl: wasmachine
  pl: pralka
  pt: máquina de lavar
  ro: mașină de spălat
  sk: práčka
  sl: pralni stroj
  sv: tvättmaskin
  see: household appliance, refrigerator
  broader: household appliance

refrigerator:
  bg: хладилник
  cs: lednička
  da: køleskab
  de: Kühlschrank
  el: ψυγείο
  en: refrigerator, fridge
  es: frigorífico, nevera
  et: külmkapp
  fi: jääkaappi
  fr: réfrigérateur, frigo
  ga: cuisneoir, cuisneoirí, cuisneora
  hr: hladnjak, hladnjaci
  hu: hűtőszekrény, hűtő
  it: frigorifero, frigo
  lt: šaldytuvas
  lv: ledusskapis
  mt: friġġ, fridge
  nl: koelkast
  pl: lodówka
  pt: frigorífico, geladeira
  ro: frigider
  sk: chladnička
  sl: hladilnik
  sv: kylskåp
  see: household appliance, washing machine
  broader: household appliance

pump:
  bg: помпа
  cs: čerpadlo, pumpa, čerpadel
  da: pumpe
  de: Pumpe
  el: αντλία, αντλίες
  en: pump
  es: ?bomba
  et: pump, pumbad
  fi: pumppu
  fr: pompe
  ga: caidéal, caidéil
  hr: pumpa
  hu: szivattyú, szivattyúk
  it: pompa
  lt: siurblys
  lv: sūknis
  mt: pompa
  nl: pomp
  pl: pompa
  pt: ?bomba
  ro: pompă
  sk: čerpadlo, pumpa, čerpadiel
  sl: črpalka
  sv: pump
  see: engine, electric motor, turbine

employer:
  bg: работодател
  cs: zaměstnavatel
  da: arbejdsgiver
  de: Arbeitgeber
  en: employer
  es: empleador
  fi: työnantaja
  fr: employeur
  hr: poslodavac
  hu: munkáltató
  it: datore di lavoro, datori di lavoro
  nl: werkgever
  pl: pracodawca
  sk: zamestnávateľ
  sl: delodajalec
  sv: arbetsgivare
  see: employment, employee

jobseeker:
  de: Arbeitsuchende, Arbeitssuchende
  en: jobseeker, job seeker
  es: demandantes de empleo
  fr: demandeurs d'emploi
  it: in cerca di occupazione, disponibilità al lavoro, iscritti al collocamento
  nl: werkzoekende, werkzoekenden, NWWZ
  pl: poszukujący pracy
  see: unemployment, job search

fixed-term contract:
  cs: smlouva na dobu určitou
  de: befristeter Vertrag, Zeitvertrag, Zeitverträge, befristete Stelle
  el: σύμβαση ορισμένου χρόνου
  en: fixed-term contract, temporary contract
  es: contrato temporal, contratos temporales
  et: tähtajaline tööleping
  fi: määräaikainen työsopimus
  fr: CDD, contrat à durée déterminée
  ga: conradh téarma shocraithe
  hu: határozott idejű szerződés
  it: tempo determinato, contratto a termine, non a tempo indeterminato, lavoro a termine, lavori a termine
  lt: terminuota darbo sutartis
  lv: terminēts darba līgums
  mt: kuntratt definit
  nl: tijdelijk contract, tijdelijke contracten, bepaalde duur
  pl: umowa na czas określony
  sk: zmluva na dobu určitú
  sl: pogodba za določen čas
  see: temporary work
  broader: employment contract
  see it: lavoro flessibile
  see pl: umowy śmieciowe

agency work:
  da: vikararbejde
  de: Leiharbeit, Zeitarbeit, Arbeitnehmerüberlassung, Zeitarbeitsfirmen
  en: agency work, temp agency
  es: empresa de trabajo temporal, ETT
  fi: henkilöstövuokraus, vuokratyö, vuokratyöntekijä
  fr: intérim, intérimaire
  hu: kölcsönzött munkaerő
  it: lavoro interinale, lavoro somministrato, somministrazione di lavoro
  nl: uitzendwerk, uitzendarbeid, uitzendbureau, uitzendkracht
  pl: agencja pracy tymczasowej, pracownicy tymczasowi
  see: temporary work, employment agency, recruitment, human resources, staff, seasonal work
  broader: temporary work

employment agency:
  da: vikarbureau
  de: private Arbeitsvermittler
  en: employment agency
  es: agencia de colocación
  fi: henkilöstövuokrausyritys
  fr: agence de placement
  hu: munkaerő-közvetítő
  it: agenzie per il lavoro, agenzia interinale
  nl: bemiddelingsbureau
  pl: agencje pracy, agencje zatrudnienia
  pt: empresa de trabalho temporário
  sv: bemanningsföretag
  see: agency work, recruitment, human resources, staff

full-time:
  bg: пълен работен ден
  da: fuldtid
  de: Vollzeit, Vollzeitbeschäftigte
  en: full-time
  es: tiempo completo, jornada completa
  fi: kokoaikatyö
  fr: temps plein, temps complet
  hr: puno radno vrijeme
  hu: teljes munkaidő
  it: tempo pieno, full time
  nl: voltijd, voltijds, fulltime
  pl: pełny etat, pełnozatrudnieni
  pt: full-time
  sl: polni delovni čas
  sv: heltid
  see: working time, part-time, overtime
  broader: working time

night work:
  de: Nachtarbeit
  en: night work
  es: trabajo nocturno
  fr: travail de nuit
  it: lavoro notturno
  nl: nachtarbeid, nachtwerk
  pl: praca nocna
  see: shift work
  broader: working time

flexible working hours:
  de: Gleitzeit
  en: flexible working hours, flexitime
  es: horario flexible
  fr: horaires flexibles
  it: orario flessibile
  nl: flexibele werktijden
  pl: elastyczny czas pracy
  broader: working time

student job:
  da: studiejob
  de: Studentenjob, Ferienjob, Werkstudent
  en: student job
  es: trabajo para estudiantes
  fr: job étudiant
  hr: studentski posao
  hu: diákmunka, diákmunkák
  it: lavoro per studenti
  nl: studentenjob, jobstudent, studentenarbeid
  pl: praca studencka
  sl: študentsko delo
  see: internship

pay negotiations:
  bg: колективно трудово договаряне
  cs: kolektivní vyjednávání
  da: overenskomstforhandlinger
  de: Tarifverhandlungen
  el: συλλογικές διαπραγματεύσεις
  en: pay negotiations, collective bargaining
  es: negociación colectiva
  et: kollektiivläbirääkimised
  fi: työehtosopimusneuvottelut
  fr: négociation collective
  ga: cómhargáil
  hr: kolektivno pregovaranje
  hu: kollektív tárgyalás
  it: contrattazione collettiva, contrattazione integrativa
  lt: kolektyvinės derybos
  lv: kolektīvās sarunas
  mt: negozjar kollettiv
  nl: cao-onderhandelingen
  pl: rokowania zbiorowe
  pt: negociação coletiva
  ro: negociere colectivă
  sk: kolektívne vyjednávanie
  sl: kolektivna pogajanja
  sv: kollektivförhandlingar
  see: collective agreement

social contributions:
  bg: осигуровки
  de: Sozialbeiträge, Sozialabgaben
  el: ασφαλιστικές εισφορές
  en: social contributions
  es: cotizaciones sociales, cotización social
  fr: cotisations sociales
  it: contributi previdenziali
  lv: sociālās iemaksas
  mt: kontribuzzjonijiet soċjali
  nl: sociale bijdragen, sociale premies
  pl: składki ZUS
  pt: contribuições sociais
  ro: contribuții sociale
  see: social security, insured contributors
  see es: bases de cotización

work permit:
  da: arbejdstilladelse
  de: Arbeitserlaubnis, Arbeitsgenehmigung
  en: work permit
  es: permiso de trabajo, autorización de trabajo
  fi: työlupa, työluvan
  fr: permis de travail
  ga: cead oibre
  hu: munkavállalási engedély
  it: permesso di lavoro
  mt: permess tax-xogħol
  nl: werkvergunning, tewerkstellingsvergunning, arbeidskaart
  pl: zezwolenie na pracę, pozwolenia na pracę
  ro: permis de muncă
  sv: arbetstillstånd
  see: visa, residence permit, permanent residence
  broader: permit

resignation:
  de: Eigenkündigung, Rücktritt
  en: resignation
  es: dimisión, baja voluntaria
  fr: démission
  it: ?dimissioni
  nl: vrijwillig ontslag
  pl: rezygnacja
  ro: demisie
  broader: termination of employment

termination of employment:
  de: Beendigung des Arbeitsverhältnisses
  en: termination of employment
  es: extinción de contrato
  fr: fin de contrat
  it: cessazioni
  nl: uitdiensttreding
  pl: rozwiązanie umowy o pracę
  see: dismissal

career:
  de: Karriere
  en: career
  es: carrera profesional
  fi: ?ura
  fr: ?carrière, carrière professionnelle
  it: carriera
  nl: loopbaan, carrière
  pl: kariera
  see: profession

career break:
  de: Sabbatical
  en: career break
  es: excedencia
  fr: interruption de carrière
  it: ?aspettativa
  nl: loopbaanonderbreking, tijdskrediet
  pl: przerwa w karierze

job placement:
  de: Arbeitsvermittlung
  en: job placement
  es: intermediación laboral, colocaciones
  fr: placement des demandeurs d'emploi
  it: collocamento
  nl: arbeidsbemiddeling
  pl: pośrednictwo pracy
  see: employment office, job search, curriculum vitae

labour market integration:
  de: berufliche Eingliederung
  en: labour market integration
  es: inserción sociolaboral
  fr: insertion socioprofessionnelle
  it: inserimento lavorativo
  nl: re-integratie
  pl: aktywizacja zawodowa

labour dispute:
  de: Arbeitskampf
  en: labour dispute
  es: conflicto laboral
  et: töövaidlus
  fr: conflit du travail
  it: controversie di lavoro
  lt: darbo ginčai
  nl: arbeidsconflict
  pl: spór zbiorowy
  see: strike, labour law

posted worker:
  de: entsandte Arbeitnehmer
  en: posted worker
  es: trabajador desplazado
  fr: travailleur détaché
  it: lavoratore distaccato
  nl: gedetacheerde werknemer
  pl: pracownik delegowany
  broader: employee

white-collar worker:
  de: Büroangestellte
  en: white-collar worker, office worker
  es: oficinista
  fr: employé de bureau
  it: impiegati
  nl: bediende, kantoormedewerker
  pl: pracownik biurowy
  broader: employee

manager:
  de: Führungskraft, Manager
  en: manager, executive
  es: directivo, gerente, directivos
  fr: dirigeant
  it: manager, ?dirigente
  nl: leidinggevende, manager
  pl: kierownik, menedżer

board of directors:
  de: Vorstand, Verwaltungsrat
  en: board of directors
  es: consejo de administración
  fr: conseil d'administration
  it: consiglio di amministrazione
  nl: raad van bestuur
  pl: ?zarząd

consultant:
  de: Berater
  en: consultant
  es: consultor
  fr: consultant
  it: consulente
  nl: adviseur, consultant
  pl: konsultant, doradca
  see: consulting

subcontractor:
  bg: подизпълнител
  de: Subunternehmer, Nachunternehmer
  el: υπεργολάβος, υπεργολαβία
  en: subcontractor, subcontracting
  es: subcontratista, subcontratación
  et: allhankija, alltöövõtt
  fi: alihankkija
  fr: sous-traitant, sous-traitance, sous-traitants
  hr: podizvođač
  hu: alvállalkozó
  it: subappalto
  lt: subrangovas
  lv: apakšuzņēmējs
  mt: sottokuntrattur
  nl: onderaannemer
  pl: podwykonawca, podwykonawstwo
  pt: subcontratado, subempreiteiro
  ro: subcontractant, subcontractor
  sl: podizvajalec, podizvajalca
  see: supplier, outsourcing
  broader: supplier

plumber:
  bg: водопроводчик
  cs: instalatér
  da: blikkenslager
  de: Klempner, Installateur
  el: υδραυλικός
  en: plumber
  es: fontanero
  et: torulukksepp, torumees
  fi: putkimies, putkiasentaja
  fr: plombier, plomberie
  ga: pluiméir, pluiméirí
  hr: vodoinstalater
  hu: vízvezeték-szerelő
  it: ?idraulico
  lt: santechnikas
  lv: santehniķis
  mt: plamer, plumber
  nl: loodgieter
  pl: hydraulik
  pt: canalizador, encanador
  ro: instalator sanitar
  sk: inštalatér
  sl: vodovodar
  sv: rörmokare, rörläggare
  see: craftsman, electrician, carpenter, bricklayer, joiner, house painter, handicrafts
  broader: craftsman

electrician:
  bg: електротехник
  cs: elektrikář
  da: elektriker
  de: Elektriker, Elektroinstallateur
  el: ηλεκτρολόγος
  en: electrician
  es: electricista
  et: elektrik
  fi: sähköasentaja
  fr: électricien
  ga: leictreoirí, leictreoir
  hr: električar
  hu: villanyszerelő
  it: elettricista
  lt: elektrikas
  lv: elektriķis
  mt: elettrixin, electrician
  nl: elektricien
  pl: elektryk
  pt: eletricista
  ro: electrician
  sk: elektrikár
  sl: električar
  sv: elektriker
  see: craftsman, electrical installation, plumber, carpenter, bricklayer, joiner, house painter, handicrafts
  broader: craftsman

carpenter:
  bg: дърводелец
  da: tømrer
  de: Zimmermann
  el: ξυλουργός, μαραγκός
  en: carpenter, carpentry
  es: carpintero, carpintería
  fr: charpentier
  it: carpentiere
  mt: mastrudaxxa, carpenter
  nl: timmerman
  pl: cieśla
  pt: carpintaria, carpinteiro
  see: joiner, wood, craftsman, wood industry, sawmill, plumber, electrician, bricklayer
  broader: craftsman

joiner:
  cs: truhlář
  da: snedker
  de: Tischler, Schreiner
  en: joiner, cabinetmaker, joinery
  es: ebanista
  et: tisler
  fi: puuseppä
  fr: menuisier, menuiserie
  ga: siúinéir
  hr: stolar
  hu: asztalos
  it: falegname, falegnameria
  lt: stalius
  lv: galdnieks
  nl: schrijnwerker
  pl: stolarz
  pt: marceneiro
  ro: tâmplărie
  sk: stolár, truhlár
  sl: mizar
  see: carpenter, wood, craftsman, wood industry, sawmill, plumber, electrician, bricklayer
  broader: craftsman

roofer:
  bg: майстор покриви
  cs: pokrývač
  da: tagdækker, taglægger
  de: Dachdecker
  en: roofer
  es: techador
  fr: couvreur
  ga: díonadóir, díonadóirí
  hr: krovopokrivač
  hu: tetőfedő
  it: copritetto
  lt: stogdengys
  lv: jumiķis
  nl: dakdekker, dakwerker
  pl: dekarz
  sk: pokrývač
  sl: krovec, krovca
  sv: takläggare
  see: roof, facade, window, door, roof tile
  broader: craftsman

house painter:
  cs: malíř pokojů
  de: Anstreicher, Maler
  el: μπογιατζής, ελαιοχρωματιστής
  en: house painter, painter and decorator
  es: pintor de edificios
  et: maaler
  fi: maalari
  fr: peintre en bâtiment
  hu: szobafestő
  it: imbianchino
  lv: krāsotājs
  mt: bajjad, pittur tad-dar
  nl: huisschilder, schilder
  pl: malarz pokojowy
  ro: zugrav
  sk: maliar izieb
  sl: pleskar
  see: paint, craftsman, plumber, electrician, carpenter, bricklayer, joiner, handicrafts
  broader: craftsman

welder:
  bg: заварчик
  cs: svářeč
  de: Schweißer
  en: welder
  es: soldador
  et: keevitaja
  fi: hitsaaja
  fr: soudeur
  ga: táthaire
  hr: zavarivač
  hu: hegesztő
  it: saldatore
  lt: suvirintojas
  lv: metinātājs
  mt: welder
  nl: lasser
  pl: spawacz
  pt: soldador
  ro: sudor
  sk: zvárač
  sl: varilec
  see: metalworking, welding, locksmith, blacksmith, foundry, metallurgy

blacksmith:
  bg: ковач
  cs: kovář
  da: smed
  de: Schmied
  en: blacksmith
  es: herrero
  et: sepp
  fi: seppä
  fr: forgeron
  ga: gabha
  hr: kovač
  hu: kovács
  it: fabbro ferraio
  lt: kalvis
  lv: kalējs
  mt: ħaddied
  nl: smid
  pl: kowal
  ro: fierar
  sk: kováč
  sl: kovač
  see: metalworking, welding, welder, locksmith, foundry, metallurgy
  broader: craftsman

gardener:
  bg: градинар
  cs: zahradník
  de: ?Gärtner
  el: κηπουρός
  en: gardener
  es: jardinero
  et: aednik
  fi: puutarhuri
  fr: jardinier
  hr: vrtlar
  hu: kertész
  it: giardiniere
  lt: sodininkas
  lv: dārznieks
  mt: ġardinar
  nl: tuinman, hovenier
  pl: ogrodnik
  pt: jardineiro
  ro: grădinar
  sk: záhradník
  sl: vrtnar
  sv: trädgårdsmästare
  see: garden, botanical garden, allotment, community garden

chef:
  de: Koch, Köche
  en: chef, cook
  es: cocinero
  fr: cuisinier
  it: cuoco
  nl: kok
  pl: kucharz
  broader: profession

cleaner:
  bg: чистачка
  cs: uklízečka
  da: rengøringsassistent
  de: Reinigungskraft, Reinigungskräfte, Putzfrau
  el: καθαρίστρια
  en: cleaner
  es: personal de limpieza, limpiador, limpiadora
  et: koristaja
  fi: siivooja
  fr: agent d'entretien, femme de ménage
  ga: glantóir, glantóirí, glantóra
  hr: čistačica
  hu: takarítónő, takarítók
  it: addetto alle pulizie, donna delle pulizie
  lt: valytoja
  lv: apkopēja
  mt: cleaner
  nl: schoonmaker, poetshulp
  pl: sprzątaczka
  pt: empregada de limpeza
  ro: femeie de serviciu
  sk: upratovačka
  sl: čistilka
  sv: städare
  see: cleaning service, laundry, dry cleaner

caretaker:
  da: vicevært, pedel
  de: Hausmeister, Hauswart
  en: caretaker, janitor
  es: conserje
  et: kojamees, kojamehe
  fi: talonmies, kiinteistönhoitaja
  fr: concierge
  hu: gondnok, házmester
  it: custode
  nl: conciërge, huismeester
  pl: dozorca, woźny
  sl: hišnik
  sv: vaktmästare, fastighetsskötare
  see: facility management

engineer:
  bg: инженер
  cs: inženýr
  da: ingeniør
  de: Ingenieur
  el: μηχανικός
  en: engineer, engineers
  es: ingeniero
  et: insener
  fi: insinööri
  fr: ingénieur
  ga: innealtóir, innealtóirí, innealtóra
  hr: inženjer
  hu: mérnök, mérnökök
  it: ingegnere
  lt: inžinierius, inžinieriai
  lv: inženieris
  mt: inġinier, engineer
  nl: ingenieur
  pl: inżynier, inżynierowie
  pt: engenheiro
  ro: inginer
  sk: inžinier
  sl: inženir, inženirji
  sv: ingenjör, ingenjörer
  see: engineering, engineering office

journalist:
  de: Journalist
  en: journalist
  es: periodista
  fr: journaliste
  it: giornalista
  nl: journalist
  pl: dziennikarz
  see: news, newspaper, mass media, journalism

miner:
  bg: миньор
  cs: horník
  de: Bergmann, Bergleute
  en: miner
  es: ?minero
  fr: ?mineur
  hr: rudar
  it: minatore
  nl: mijnwerker
  pl: górnik
  pt: mineiro
  sk: baník
  sl: rudar
  see: mining, quarry, gravel pit

seafarer:
  de: Seeleute, Seemann
  el: ναυτικός
  en: seafarer, sailor
  es: marinero
  et: meremees, meremehe
  fr: gens de mer
  it: marinaio
  lt: jūreivis, jūrininkas
  lv: jūrnieks
  mt: baħri, baħħara
  nl: zeeman, zeevarenden
  pl: marynarz
  see: maritime transport, shipping company

sales representative:
  bg: търговски представител
  cs: obchodní zástupce
  de: Handelsvertreter
  en: sales representative, sales rep
  es: agente comercial
  fr: agent commercial
  hr: komercijalist
  it: agente di commercio, ?rappresentante
  nl: handelsvertegenwoordiger
  pl: przedstawiciel handlowy, handlowiec
  ro: agent de vânzări
  sk: obchodný zástupca
  sl: komercialist
  see: sales, shop assistant, turnover

savings bank:
  cs: spořitelna
  da: sparekasse
  de: Sparkasse
  en: savings bank
  es: caja de ahorros
  fi: säästöpankki
  fr: caisse d'épargne
  it: cassa di risparmio
  nl: spaarbank
  pl: kasa oszczędnościowa
  sv: sparbank
  see: bank
  broader: bank

cooperative bank:
  de: Genossenschaftsbank, Volksbank
  en: cooperative bank, credit union
  es: cooperativa de crédito
  fr: banque coopérative
  it: credito cooperativo
  nl: coöperatieve bank
  pl: bank spółdzielczy
  see: bank
  broader: bank

cheque:
  de: Scheck
  en: cheque
  es: cheque
  fr: chèque
  it: assegno bancario
  nl: cheque
  pl: czek

instalment:
  de: Ratenzahlung, Ratenzahlung Steuern
  en: instalment, instalments
  es: pago a plazos, pago fraccionado, fraccionamientos
  fr: paiement échelonné
  it: rateizzazione, rateizzazioni, rateazioni
  nl: afbetaling, afbetalingsplan
  pl: raty, rozłożenie na raty
  see: payment deferral, consumer credit, payday loan, instalment payment

advance payment:
  de: Vorauszahlung, Vorschuss
  en: advance payment
  es: anticipo
  fr: acompte
  it: acconto
  nl: voorschot
  pl: zaliczka
  see: prepaid, down payment, security deposit

security deposit:
  da: depositum
  de: Kaution
  en: security deposit
  es: fianza, fianza de alquiler
  et: tagatisraha
  fi: takuuvuokra, vuokravakuus, vuokravakuuden
  fr: ?dépôt de garantie, caution
  hr: polog, kaucija
  hu: kaució
  it: ?deposito cauzionale, cauzione
  lt: užstatas
  lv: drošības nauda
  nl: waarborgsom, borg
  pl: kaucja
  pt: caução de arrendamento, caução
  ro: garanție chirie, cauțiune
  sl: varščina, kavcija
  sv: deposition
  see: prepaid, tenancy law, tenancy agreement, eviction, down payment, advance payment

usury:
  de: Wucher
  en: usury
  es: usura
  fr: taux d'usure
  it: ?usura
  nl: woeker
  pl: lichwa

money supply:
  de: Geldmenge
  en: money supply
  es: masa monetaria
  fr: masse monétaire
  it: massa monetaria
  nl: geldhoeveelheid
  pl: podaż pieniądza

local currency:
  de: Regionalwährung
  en: local currency
  es: moneda local
  fr: monnaie locale
  it: moneta locale
  nl: lokale munt
  pl: waluta lokalna
  broader: currency

household debt:
  de: Verschuldung privater Haushalte
  en: household debt
  es: deuda de los hogares
  fr: endettement des ménages
  it: debito delle famiglie
  nl: schulden van huishoudens
  pl: zadłużenie gospodarstw domowych, zadłużenie gospodarstw
  see: debt
  broader: debt

profit and loss account:
  da: resultatopgørelse
  de: Gewinn- und Verlustrechnung, Gewinn und Verlust
  en: profit and loss account, income statement, profit and loss
  es: cuenta de resultados
  fi: tuloslaskelma
  fr: compte de résultat
  hu: eredménykimutatás
  it: conto economico
  nl: resultatenrekening, winst en verlies
  pl: rachunek zysków i strat
  ro: cont de profit
  sv: resultaträkning
  see: annual accounts, profit, balance sheet, annual report, business revenue, rate of return, profitability
  broader: annual accounts

production costs:
  de: Produktionskosten
  en: production costs
  es: costes de producción
  fr: coûts de production
  it: costi di produzione
  nl: productiekosten
  pl: koszty produkcji
  see: cost

price increase:
  de: Preissteigerung, Preiserhöhung
  en: price increase
  es: subida de precios
  fi: hinnankorotus, hinnankorotuksen
  fr: hausse des prix
  hu: áremelés
  it: rincaro, aumento dei prezzi
  nl: prijsstijging
  pl: podwyżka cen, wzrost cen
  sv: prishöjning
  see: inflation, consumer price index

pay rise:
  de: Lohnerhöhung, Gehaltserhöhung
  en: pay rise
  es: subida salarial, incremento salarial
  fr: augmentation de salaire
  it: aumento salariale
  nl: loonsverhoging, loonstijging
  pl: podwyżka płac

holiday pay:
  de: Urlaubsgeld
  en: holiday pay
  es: paga de vacaciones
  fr: prime de vacances
  it: indennità di ferie
  nl: vakantiegeld
  pl: wynagrodzenie urlopowe

fringe benefits:
  de: Lohnnebenleistungen
  en: fringe benefits
  es: retribución en especie
  fr: avantages en nature
  it: welfare aziendale
  nl: extralegale voordelen
  pl: świadczenia pozapłacowe

gratuity:
  de: Trinkgeld
  en: gratuity, ?tip
  es: propina
  fr: pourboire
  it: mancia
  nl: fooi
  pl: napiwek

probation period:
  de: Probezeit
  en: probation period
  es: periodo de prueba
  fr: période d'essai
  it: periodo di prova
  nl: proeftijd
  pl: okres próbny
  see: trial version

unpaid leave:
  de: unbezahlter Urlaub
  en: unpaid leave
  es: permiso sin sueldo
  fr: congé sans solde
  it: congedo non retribuito
  nl: onbetaald verlof
  pl: urlop bezpłatny

job creation:
  de: Schaffung von Arbeitsplätzen
  en: job creation
  es: creación de empleo
  fr: création d'emplois
  it: creazione di posti di lavoro
  nl: banengroei, jobcreatie
  pl: tworzenie miejsc pracy
  see: new hires
  see es: planes de empleo

job description:
  de: Stellenbeschreibung
  en: job description
  es: descripción del puesto
  fr: fiche de poste
  it: mansionario
  nl: functiebeschrijving
  pl: opis stanowiska

older workers:
  de: ältere Arbeitnehmer
  en: older workers
  es: trabajadores mayores
  fr: travailleurs âgés
  it: lavoratori anziani
  nl: oudere werknemers
  pl: starsi pracownicy
  broader: employee

female employment:
  de: Frauenerwerbstätigkeit
  en: female employment
  es: empleo femenino
  fr: emploi féminin
  it: occupazione femminile
  nl: vrouwelijke tewerkstelling
  pl: zatrudnienie kobiet
  see: employment
  broader: employment

youth employment:
  de: Jugendbeschäftigung, Jobs für Jugendliche
  en: youth employment
  es: empleo juvenil, empleo joven
  fr: emploi des jeunes
  it: occupazione giovanile
  nl: jongerentewerkstelling
  pl: zatrudnienie młodzieży, praca dla młodych
  see: youth unemployment
  broader: employment

platform work:
  de: Plattformarbeit
  en: platform work, gig work
  es: trabajo en plataformas
  fr: travail de plateforme
  it: lavoro su piattaforma
  nl: platformwerk
  pl: praca platformowa
  broader: employment

precarious work:
  de: prekäre Beschäftigung
  en: precarious work
  es: precariedad laboral
  fr: emploi précaire
  it: lavoro precario, precariato
  nl: precair werk
  pl: prekariat
  see: temporary work
  broader: employment

forced labour:
  de: Zwangsarbeit
  en: forced labour
  es: trabajo forzoso
  fr: travail forcé
  it: lavoro forzato
  nl: dwangarbeid
  pl: praca przymusowa

employers' association:
  de: Arbeitgeberverband, Unternehmerverband
  en: employers' association
  es: asociación empresarial, patronal
  fr: organisation patronale
  it: associazione datoriale, associazione di categoria
  nl: werkgeversorganisatie
  pl: organizacja pracodawców
  ro: asociație patronală, patronat
  see: chamber of commerce, business association
  broader: business association

traders' association:
  de: Werbegemeinschaft, Gewerbeverein
  en: traders' association
  es: asociación de comerciantes
  fr: association de commerçants
  it: associazione dei commercianti
  nl: winkeliersvereniging, handelaarsvereniging
  pl: stowarzyszenie kupców
  broader: business association

consumer organisation:
  de: Verbraucherzentrale
  en: consumer organisation, consumers association
  es: asociación de consumidores
  fr: association de consommateurs
  it: associazione dei consumatori, associazione consumatori
  nl: consumentenorganisatie
  pl: organizacja konsumencka
  see: consumer protection, consumer complaint

consortium:
  de: Konsortium
  en: consortium
  es: consorcio
  fr: consortium
  it: consorzio
  nl: consortium
  pl: konsorcjum

business cluster:
  de: Branchencluster
  en: business cluster
  es: clúster empresarial
  fr: pôle de compétitivité
  it: distretto industriale, distretti produttivi
  nl: bedrijvencluster
  pl: klaster przemysłowy

innovative companies:
  de: innovative Unternehmen
  en: innovative companies
  es: empresas innovadoras
  fr: entreprises innovantes
  it: imprese innovative, impresa innovativa
  nl: innovatieve bedrijven
  pl: przedsiębiorstwa innowacyjne
  see: startup
  broader: company

offshoring:
  de: Standortverlagerung
  en: offshoring
  es: deslocalización
  fr: délocalisation, offshoring
  it: delocalizzazione
  nl: delokalisatie
  pl: delokalizacja

internationalisation:
  de: Internationalisierung
  en: internationalisation
  es: internacionalización
  fr: internationalisation
  it: internazionalizzazione
  nl: internationalisering
  pl: internacjonalizacja, umiędzynarodowienie

restructuring:
  de: Umstrukturierung, Restrukturierung
  en: restructuring
  es: reestructuración
  fr: restructuration
  it: ristrutturazione aziendale
  lt: restruktūrizavimas
  nl: herstructurering
  pl: restrukturyzacja

primary sector:
  de: Primärsektor
  en: primary sector
  es: sector primario
  fr: secteur primaire
  it: settore primario
  nl: primaire sector
  pl: sektor pierwotny

private sector:
  de: Privatwirtschaft, Privatsektor
  en: private sector
  es: sector privado
  fr: secteur privé
  it: settore privato
  nl: privésector, private sector
  pl: sektor prywatny

free trade:
  de: Freihandel
  en: free trade
  es: libre comercio
  fr: libre-échange
  it: libero scambio
  nl: vrijhandel
  pl: wolny handel
  see: foreign trade
  broader: foreign trade

trading partner:
  de: Handelspartner
  en: trading partner
  es: socio comercial
  fr: partenaire commercial
  it: partner commerciale
  nl: handelspartner
  pl: partner handlowy
  see: foreign trade

consumer goods:
  de: Konsumgüter
  en: consumer goods
  es: bienes de consumo
  fr: biens de consommation
  it: beni di consumo
  nl: consumptiegoederen
  pl: dobra konsumpcyjne

capital goods:
  de: Investitionsgüter
  en: capital goods
  es: bienes de equipo
  fr: biens d'équipement
  it: beni strumentali
  nl: investeringsgoederen
  pl: dobra inwestycyjne

luxury:
  de: Luxus
  en: luxury
  es: lujo
  fr: luxe
  it: lusso
  nl: luxe
  pl: luksus

retail park:
  de: Fachmarktzentrum
  en: retail park
  es: parque comercial
  fr: parc commercial
  it: parco commerciale
  nl: retailpark
  pl: park handlowy
  see: shopping centre
  broader: shopping centre

large retail outlets:
  de: großflächiger Einzelhandel
  en: large retail outlets
  es: grandes superficies
  fr: grandes surfaces
  it: grandi strutture di vendita, grande distribuzione, grandi strutture, GDO
  nl: grootschalige detailhandel
  pl: sklepy wielkopowierzchniowe
  see: supermarket, shopping centre, medium-sized retail outlets
  see nl: baanwinkels
  broader: retail

medium-sized retail outlets:
  de: mittelgroße Einzelhandelsbetriebe
  en: medium-sized retail outlets
  es: medianas superficies
  fr: moyennes surfaces
  it: medie strutture di vendita, medie strutture
  nl: middelgrote winkels
  pl: średnie obiekty handlowe
  see: large retail outlets
  broader: retail

factory outlet:
  de: Fabrikverkauf, Outlet
  en: factory outlet
  es: outlet
  fr: magasin d'usine
  it: outlet
  nl: outlet
  pl: outlet
  broader: shop

pop-up shop:
  de: Pop-up-Store
  en: pop-up shop
  es: tienda efímera
  fr: boutique éphémère
  it: temporary shop
  nl: pop-upwinkel
  pl: sklep tymczasowy
  broader: shop

mail order:
  de: Versandhandel
  en: mail order
  es: venta por correo
  fr: vente par correspondance
  it: vendita per corrispondenza
  nl: postorder
  pl: sprzedaż wysyłkowa
  broader: retail

door-to-door sales:
  de: Haustürgeschäft
  en: door-to-door sales
  es: venta a domicilio
  fr: vente à domicile
  it: vendita porta a porta
  nl: huis-aan-huisverkoop
  pl: sprzedaż obnośna

loyalty card:
  de: Kundenkarte
  en: loyalty card
  es: tarjeta de fidelización
  fr: carte de fidélité
  it: carta fedeltà
  nl: klantenkaart
  pl: karta lojalnościowa
  see: discount card

cheese shop:
  de: Käseladen
  en: cheese shop
  es: quesería
  fr: fromagerie
  it: negozio di formaggi
  nl: kaaswinkel
  pl: sklep z serami
  broader: shop

record shop:
  de: Plattenladen
  en: record shop
  es: tienda de discos
  fr: disquaire
  it: negozio di dischi
  nl: platenwinkel
  pl: sklep płytowy
  broader: shop

haberdashery:
  de: Kurzwaren
  en: haberdashery
  es: mercería
  fr: mercerie
  it: merceria
  nl: fournituren
  pl: pasmanteria

call shop:
  de: Callshop
  en: call shop
  es: locutorio
  fr: taxiphone
  it: phone center
  nl: belwinkel
  see: internet cafe

tanning salon:
  de: Sonnenstudio, Solarium
  en: tanning salon
  es: solárium
  fr: salon de bronzage
  it: centro abbronzatura
  nl: zonnestudio
  pl: solarium

shisha bar:
  de: Shishabar
  en: shisha bar
  es: bar de cachimbas
  fr: bar à chicha
  it: shisha bar
  nl: shishabar, shishalounge
  pl: shisha bar
  broader: bar

goldsmith:
  de: Goldschmied
  en: goldsmith
  es: orfebre
  fr: orfèvre
  it: orafo, oreficeria
  nl: goudsmid
  pl: złotnik
  see: jeweller
  broader: craftsman

glazier:
  bg: стъклар
  cs: sklenář
  de: ?Glaser, Glaserei
  en: glazier
  es: cristalero
  fr: vitrier
  hr: staklar
  hu: üveges
  it: vetraio
  nl: glazenmaker
  pl: szklarz
  pt: vidraceiro
  sk: sklenár
  sl: steklar
  see: glass, ceramics, porcelain
  broader: craftsman

upholsterer:
  de: Polsterer
  en: upholsterer
  es: tapicero
  fr: tapissier
  it: tappezziere
  nl: stoffeerder
  pl: tapicer
  broader: craftsman

stonemason:
  de: Steinmetz
  en: stonemason
  es: ?cantero
  fr: tailleur de pierre
  it: scalpellino
  nl: steenhouwer
  pl: kamieniarz
  broader: craftsman

technician:
  de: Techniker
  en: technician
  es: personal técnico
  fr: technicien
  it: personale tecnico
  nl: technicus, technici
  pl: ?technik

receptionist:
  de: Rezeptionist
  en: receptionist
  es: recepcionista
  fr: réceptionniste
  it: receptionist
  nl: receptionist
  pl: recepcjonista
  broader: profession

valuer:
  de: Wertgutachter
  en: valuer, appraiser
  es: tasador
  fr: évaluateur immobilier
  it: perito estimatore
  nl: taxateur
  pl: rzeczoznawca majątkowy

gold buyer:
  de: Goldankauf
  en: gold buyer, cash for gold
  es: compro oro
  fr: rachat d'or
  it: compro oro
  nl: goudinkoop
  pl: skup złota
  see: jeweller, pawnshop
  see it: oggetti preziosi

legal metrology:
  de: Eichamt, Eichwesen
  en: legal metrology, weights and measures
  es: metrología legal
  fr: métrologie légale
  it: metrologia legale, ufficio metrico
  nl: ijkwezen
  pl: urząd miar, metrologia prawna
  broader: metrology

service voucher:
  de: Dienstleistungsscheck, Dienstleistungsschecks
  en: service voucher
  es: cheque servicio
  fr: titres-services
  it: voucher lavoro, lavoro accessorio, buoni lavoro
  nl: dienstencheques
  pl: czeki usługowe
  see: domestic worker
  broader: coupon

disability employment:
  de: Beschäftigung Schwerbehinderter
  en: disability employment
  es: empleo de personas con discapacidad
  fr: emploi des personnes handicapées
  it: collocamento mirato, collocamento obbligatorio
  nl: werk voor arbeidsgehandicapten
  pl: zatrudnienie niepełnosprawnych
  see: sheltered workshop
  see de: Behindertenquote
  see it: categorie protette
  see nl: arbeidshandicap, banenafspraak, arbeidsbeperking
  broader: employment

workfare:
  de: Ein-Euro-Job, Ein-Euro-Jobs, Arbeitsgelegenheiten
  en: workfare
  es: trabajos de colaboración social
  fr: contrats aidés
  it: lavori socialmente utili, LSU, cantieri di lavoro
  nl: wijk-werken, participatiebanen
  pl: prace interwencyjne
  see: labour market integration
  broader: labour market integration

electronics shop:
  de: Elektrogeschäft, Elektrogeschäfte, Elektronikmarkt
  en: electronics shop
  es: tienda de electrónica
  et: elektroonikapood, elektroonikapoe, elektroonikapoodi
  fr: magasin d'électronique
  it: negozio di elettronica
  nl: elektronicawinkel, elektrozaak
  pl: sklep elektroniczny
  see: electronics, electronic components, circuit board
  broader: shop

phone shop:
  de: Handyladen, Handyläden
  en: phone shop
  es: tienda de móviles
  fr: boutique de téléphonie
  it: negozio di telefonia
  nl: telefoonwinkel
  pl: salon GSM
  broader: shop

business relocation:
  de: Firmenumzug, Firmenumzüge, Betriebsverlagerung
  en: business relocation
  es: traslado de empresas
  fr: transfert d'entreprise
  it: trasferimento di sede
  nl: bedrijfsverplaatsing, bedrijfsverhuizingen
  pl: przeniesienie firmy

consumer complaint:
  bg: рекламация
  cs: reklamace
  da: reklamation, forbrugerklage
  de: Verbraucherbeschwerde, Verbraucherbeschwerden, Reklamation
  en: consumer complaint, consumer complaints
  es: reclamaciones de consumo, hoja de reclamaciones
  fi: reklamaatio
  fr: réclamations des consommateurs
  hr: reklamacija, prigovor potrošača
  hu: reklamáció
  it: reclami dei consumatori
  nl: consumentenklachten
  pl: skargi konsumentów, reklamacja
  sk: reklamácia
  sl: reklamacija
  sv: reklamation
  see: consumer protection, complaint, returns, consumer organisation
  see it: sportello del consumatore
  broader: complaint

business grants:
  de: Unternehmensförderung, Zuschüsse für Firmen
  en: business grants
  es: ayudas a empresas, ayudas a pymes, subvenciones a empresas
  fr: aides aux entreprises
  it: contributi alle imprese, incentivi alle imprese, aiuti alle imprese, agevolazioni alle imprese
  nl: bedrijfssteun, ondernemerssubsidie, steun aan ondernemingen
  pl: dotacje dla firm
  see: state aid, subsidy, de minimis aid, grant recipient
  broader: subsidy
  see nl: kmo-portefeuille

top earners:
  de: Spitzenverdiener, Topverdiener
  en: top earners
  es: rentas altas
  fr: hauts revenus
  it: redditi alti
  nl: hoge inkomens, topinkomens
  pl: najlepiej zarabiający
  see: income bracket, remuneration of officials

summer job:
  da: sommerjob
  de: Sommerjob
  en: summer job
  es: trabajo de verano
  fi: kesätyö
  fr: job d'été
  ga: post samhraidh
  hu: nyári munka
  it: lavoro estivo
  nl: vakantiewerk
  pl: praca wakacyjna
  sv: sommarjobb
  see: student job, internship
  broader: student job
