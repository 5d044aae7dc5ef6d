# Business, shops, money and work: everyday words. See ../../../compile.c.

insurer:
  de: Versicherer, Versicherungsunternehmen, Versicherungsgesellschaft
  en: insurer, insurance company
  es: aseguradora, entidad aseguradora, compañía de seguros
  fr: assureur, compagnie d'assurance
  it: compagnia assicurativa, imprese di assicurazione, assicuratore
  nl: verzekeraar, verzekeringsmaatschappij, verzekeringsonderneming
  pl: ubezpieczyciel, zakład ubezpieczeń
  see: insurance

insurance broker:
  de: Versicherungsmakler, Versicherungsvermittler
  en: insurance broker
  es: mediador de seguros, correduría de seguros
  fr: courtier en assurance
  it: intermediario assicurativo
  nl: verzekeringsmakelaar
  pl: broker ubezpieczeniowy
  see: insurance, insurance agent

insurance agent:
  de: Versicherungsvertreter
  en: insurance agent
  es: agente de seguros
  fr: agent d'assurance
  it: agente assicurativo
  nl: verzekeringsagent
  pl: agent ubezpieczeniowy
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

reinsurance:
  de: Rückversicherung
  en: reinsurance
  es: reaseguro
  fr: réassurance
  it: riassicurazione
  nl: herverzekering
  pl: reasekuracja
  see: insurance

bank branch:
  de: Bankfiliale
  en: bank branch
  es: sucursal bancaria, oficina bancaria
  fr: agence bancaire
  it: sportelli bancari, filiale bancaria
  nl: bankkantoor, bankkantoren
  pl: oddział banku, placówka bankowa
  see: bank

bank deposit:
  de: Bankeinlagen, Spareinlagen
  en: bank deposit
  es: depósito bancario
  fr: dépôt bancaire
  it: depositi bancari
  nl: deposito, bankdeposito
  pl: depozyt bankowy, lokata
  see: savings

cash:
  de: Bargeld
  en: cash
  es: dinero en efectivo, ?efectivo
  fr: argent liquide
  it: contante
  nl: contant geld, cash
  pl: gotówka

bureau de change:
  de: Wechselstube
  en: bureau de change
  es: casa de cambio
  fr: bureau de change
  it: cambiavalute
  nl: wisselkantoor
  pl: kantor
  see: currency

exchange rate:
  de: Wechselkurs, Devisenkurs
  en: exchange rate
  es: tipo de cambio
  fr: taux de change
  it: tasso di cambio
  nl: wisselkoers
  pl: kurs walut, kurs wymiany
  see: currency

microcredit:
  de: Mikrokredit
  en: microcredit
  es: microcrédito
  fr: microcrédit
  it: microcredito
  nl: microkrediet
  pl: mikrokredyt, mikropożyczka
  see: loan

bad loans:
  de: notleidende Kredite, faule Kredite
  en: bad loans, non-performing loans
  es: créditos dudosos
  fr: créances douteuses
  it: sofferenze bancarie, crediti deteriorati, ?sofferenze
  nl: probleemleningen
  pl: kredyty zagrożone
  see: loan

protested bills:
  de: Wechselprotest, geplatzte Wechsel
  en: protested bills
  es: efectos impagados
  fr: protêt
  it: ?protesti, protesti cambiari, cambiali protestate
  nl: geprotesteerde wissels
  pl: protest weksla

dividend:
  de: Dividende
  en: dividend
  es: dividendo
  fr: dividende
  it: dividendo
  nl: dividend
  pl: dywidenda
  see: share

share capital:
  de: Stammkapital, Grundkapital
  en: share capital
  es: capital social
  fr: capital social
  it: capitale sociale
  nl: aandelenkapitaal
  pl: kapitał zakładowy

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

receivables:
  de: Forderungen
  en: receivables
  es: cuentas a cobrar
  fr: créances
  it: crediti commerciali
  nl: vorderingen
  pl: należności, wierzytelności

liquidity:
  de: Liquidität
  en: liquidity
  es: liquidez
  fr: liquidité
  it: liquidità
  nl: liquiditeit
  pl: płynność finansowa

cash flow:
  de: Cashflow
  en: cash flow
  es: flujo de caja
  fr: flux de trésorerie
  it: flusso di cassa
  nl: kasstroom
  pl: przepływy pieniężne

business turnover:
  de: Umsatz, Umsätze
  en: business turnover, turnover
  es: cifra de negocios, volumen de negocio
  fr: chiffre d'affaires
  it: fatturato, volume d'affari
  nl: omzet
  pl: obroty, przychody ze sprzedaży
  see: sales

value added:
  de: Wertschöpfung, Bruttowertschöpfung
  en: value added
  es: valor añadido, VAB
  fr: valeur ajoutée
  it: valore aggiunto
  nl: toegevoegde waarde
  pl: wartość dodana
  see: gross domestic product

productivity:
  de: Produktivität
  en: productivity
  es: productividad
  fr: productivité
  it: produttività
  nl: productiviteit
  pl: produktywność

purchasing power:
  de: Kaufkraft
  en: purchasing power
  es: poder adquisitivo
  fr: pouvoir d'achat
  it: potere d'acquisto
  nl: koopkracht
  pl: siła nabywcza
  see: income

foreign investment:
  de: Direktinvestitionen, Auslandsinvestitionen
  en: foreign investment, foreign direct investment
  es: inversión extranjera
  fr: investissements étrangers
  it: investimenti esteri
  nl: buitenlandse investeringen
  pl: inwestycje zagraniczne
  see: investment

balance of payments:
  de: Zahlungsbilanz
  en: balance of payments
  es: balanza de pagos
  fr: balance des paiements
  it: bilancia dei pagamenti
  nl: betalingsbalans
  pl: bilans płatniczy

consumer confidence:
  de: Verbrauchervertrauen, Konsumklima
  en: consumer confidence
  es: confianza del consumidor
  fr: confiance des ménages
  it: fiducia dei consumatori
  nl: consumentenvertrouwen
  pl: koniunktura konsumencka, nastroje konsumentów

business confidence:
  de: Geschäftsklima
  en: business confidence, business climate
  es: confianza empresarial
  fr: climat des affaires
  it: fiducia delle imprese
  nl: ondernemersvertrouwen
  pl: klimat koniunktury
  see: business tendency survey

business tendency survey:
  de: Konjunkturumfrage
  en: business tendency survey
  es: encuesta de coyuntura
  fr: enquête de conjoncture
  it: indagine congiunturale
  nl: conjunctuurenquête
  pl: badanie koniunktury
  see: business confidence

reimbursement:
  de: Erstattung, Rückerstattung
  en: reimbursement, refund
  es: reembolso
  fr: remboursement
  it: rimborso
  nl: terugbetaling
  pl: refundacja, zwrot kosztów

voucher:
  de: Gutschein, Einkaufsgutschein
  en: voucher
  es: ?vale, cupón, bonos comercio, bono consumo
  fr: bon d'achat
  it: voucher
  nl: waardebon, cadeaubon
  pl: ?bon, voucher

sponsorship:
  de: Sponsoring, Sponsor
  en: sponsorship, sponsor
  es: patrocinador
  fr: sponsoring
  it: sponsorizzazione
  nl: sponsoring
  pl: sponsoring

accountant:
  de: Buchhalter
  en: accountant
  es: ?contable
  fr: expert-comptable
  it: ragioniere
  nl: boekhouder, accountant
  pl: księgowy
  see: accounting

tax adviser:
  de: Steuerberater
  en: tax adviser
  es: asesor fiscal
  fr: conseiller fiscal
  it: commercialista
  nl: belastingadviseur, belastingconsulent
  pl: doradca podatkowy

new businesses:
  de: Unternehmensgründungen, Gewerbeanmeldungen, Neugründungen, Firmengründungen, Existenzgründungen, neue Firmen
  en: new businesses, business creation, business births
  es: creación de empresas, sociedades constituidas, empresas creadas, altas de empresas
  fr: créations d'entreprises
  it: nuove imprese, imprese iscritte, natalità delle imprese, iscrizioni imprese, imprese nate
  nl: oprichtingen, startende ondernemingen, starters, nieuwe bedrijven, opgerichte ondernemingen
  pl: nowe firmy, nowo zarejestrowane podmioty, zakładanie firm, nowo zarejestrowane firmy
  see: startup, business demography, business closure

business demography:
  de: Unternehmensdemografie
  en: business demography
  es: demografía empresarial
  fr: démographie des entreprises
  it: ?nati-mortalità, ?iscrizioni e cessazioni
  nl: bedrijvendemografie
  pl: demografia przedsiębiorstw
  see: new businesses

active businesses:
  de: aktive Unternehmen
  en: active businesses
  es: empresas activas, tejido empresarial
  fr: entreprises actives
  it: imprese attive, consistenza imprese, stock imprese
  nl: actieve ondernemingen, actieve bedrijven
  pl: aktywne przedsiębiorstwa
  see: business statistics, business directory, local unit

local unit:
  de: Betriebsstätte, örtliche Einheit
  en: local unit, business establishment
  es: unidad local, establecimientos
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

migrant entrepreneurs:
  de: ausländische Unternehmer
  en: migrant entrepreneurs, foreign entrepreneurs
  es: empresarios extranjeros
  fr: entrepreneurs étrangers
  it: imprenditori stranieri, imprenditoria straniera
  nl: buitenlandse ondernemers
  pl: przedsiębiorcy cudzoziemcy
  see: foreign-owned business

multinational:
  de: multinationale Unternehmen
  en: multinational
  es: multinacional
  fr: multinationale
  it: multinazionale
  nl: multinational
  pl: korporacja międzynarodowa

limited company:
  de: GmbH
  en: limited company
  es: sociedad limitada
  fr: SARL
  it: srl
  nl: besloten vennootschap
  pl: spółka z ograniczoną odpowiedzialnością
  see: joint-stock company, incorporated company

incorporated company:
  de: Kapitalgesellschaft
  en: incorporated company
  es: sociedad de capital
  fr: société de capitaux
  it: società di capitali
  nl: kapitaalvennootschap
  pl: spółka kapitałowa
  see: limited company

joint-stock company:
  de: Aktiengesellschaft
  en: joint-stock company
  es: sociedad anónima
  fr: société anonyme
  it: società per azioni
  nl: naamloze vennootschap
  pl: spółka akcyjna
  see: limited company

sole proprietorship:
  de: Einzelunternehmen
  en: sole proprietorship, sole trader
  es: empresario individual
  fr: entreprise individuelle
  it: impresa individuale, ditta individuale
  nl: eenmanszaak, eenmanszaken
  pl: jednoosobowa działalność
  see: self-employment

listed company:
  de: börsennotierte Unternehmen
  en: listed company
  es: empresa cotizada
  fr: société cotée
  it: società quotata
  nl: beursgenoteerd
  pl: spółka giełdowa
  see: stock exchange

trade fair:
  de: ?Messe, Fachmesse
  en: trade fair, trade show
  es: feria comercial, feria de muestras
  fr: foire, salon professionnel
  it: fiera, fiere, manifestazioni fieristiche
  nl: vakbeurs, handelsbeurs
  pl: targi

exporter:
  de: Exporteur, Exportfirmen
  en: exporter
  es: empresas exportadoras, exportador
  fr: exportateur
  it: esportatore
  nl: exporteur
  pl: eksporter
  see: exports

importer:
  de: Importeur
  en: importer
  es: importador
  fr: importateur
  it: importatore
  nl: importeur, invoerder
  pl: importer
  see: imports

consumer:
  de: Verbraucher, Konsument
  en: consumer
  es: consumidor
  fr: consommateur
  it: consumatore
  nl: consument
  pl: konsument, konsumenci

advertising:
  de: Werbung, Reklame
  en: advertising, advertisement
  es: publicidad, publicitario
  fr: publicité, publicitaire
  it: pubblicità, pubblicitario
  nl: reclame, advertentie
  pl: reklama
  see: marketing

shop sign:
  de: Ladenschild
  en: shop sign
  es: rótulo
  fr: enseigne
  it: insegna
  nl: uithangbord
  pl: szyld

vending machine:
  de: Verkaufsautomat, Warenautomat
  en: vending machine
  es: máquina expendedora
  fr: distributeur automatique
  it: distributore automatico
  nl: verkoopautomaat
  pl: automat sprzedający

grocery shop:
  de: Lebensmittelgeschäft, Lebensmittelladen
  en: grocery shop, grocer, grocery store
  es: tienda de alimentación, ultramarinos
  fr: épicerie, commerce alimentaire
  it: negozio di alimentari
  nl: kruidenier, voedingswinkel
  pl: sklep spożywczy
  see: supermarket

convenience store:
  de: Nahversorger, Dorfladen, kleine Läden, Tante-Emma-Laden
  en: convenience store, corner shop
  es: comercio de proximidad, tiendas de barrio, comercio de barrio
  fr: commerce de proximité, supérette
  it: esercizi di vicinato, negozio di vicinato, esercizio di vicinato, commercio di vicinato, negozi di vicinato
  nl: buurtwinkel, buurtwinkels, buurtsupermarkt
  pl: sklep osiedlowy, małe sklepy
  see: shop

chain store:
  de: Filialist, Handelskette
  en: chain store
  es: cadena de tiendas
  fr: chaîne de magasins
  it: catena di negozi
  nl: winkelketen
  pl: sieć sklepów, sieć handlowa
  see: retail

clothes shop:
  de: Bekleidungsgeschäft, Modegeschäft
  en: clothes shop, clothing store
  es: tienda de ropa
  fr: magasin de vêtements
  it: negozio di abbigliamento
  nl: kledingwinkel
  pl: sklep odzieżowy
  see: clothing

furniture shop:
  de: Möbelhaus, Möbelgeschäft
  en: furniture shop
  es: tienda de muebles
  fr: magasin de meubles
  it: negozio di mobili
  nl: meubelwinkel
  pl: sklep meblowy
  see: furniture

florist:
  de: Blumenladen, Florist
  en: florist, flower shop
  es: floristería
  fr: fleuriste
  it: fioraio, fiorista
  nl: bloemist, bloemenwinkel
  pl: kwiaciarnia

garden centre:
  de: Gartencenter
  en: garden centre
  es: centro de jardinería
  fr: jardinerie
  it: garden center
  nl: tuincentrum, tuincentra
  pl: centrum ogrodnicze

pet shop:
  de: Zoohandlung
  en: pet shop
  es: tienda de animales
  fr: animalerie
  it: negozio di animali
  nl: dierenwinkel
  pl: sklep zoologiczny

toy shop:
  de: Spielwarengeschäft
  en: toy shop
  es: juguetería
  fr: magasin de jouets
  it: negozio di giocattoli
  nl: speelgoedwinkel
  pl: sklep z zabawkami
  see: toy

drugstore:
  de: Drogerie
  en: drugstore
  es: droguería
  fr: droguerie
  it: drogheria
  nl: drogist, drogisterij
  pl: drogeria

charity shop:
  en: charity shop
  es: tienda solidaria
  fr: boutique solidaire
  pl: sklep charytatywny
  see: second-hand goods, second-hand shop

second-hand shop:
  de: Secondhandladen, Gebrauchtwarenladen, Gebrauchtwarenläden
  en: second-hand shop, thrift shop
  es: tienda de segunda mano
  fr: friperie, ressourcerie
  it: negozio dell'usato
  nl: kringloopwinkel, kringwinkel
  pl: lumpeks
  see: charity shop

car dealer:
  de: Autohaus, Autohändler
  en: car dealer
  es: concesionario de coches
  fr: concessionnaire automobile
  it: concessionaria auto, autosalone
  nl: autodealer
  pl: salon samochodowy

copy shop:
  de: Copyshop
  en: copy shop
  es: copistería
  fr: reprographie
  it: copisteria
  nl: copyshop
  pl: punkt ksero

dry cleaner:
  de: chemische Reinigung
  en: dry cleaner
  es: tintorería
  fr: pressing
  it: tintoria, lavasecco
  nl: stomerij, droogkuis
  pl: pralnia chemiczna
  see: laundry

nail salon:
  de: Nagelstudio
  en: nail salon
  es: salón de uñas
  fr: onglerie
  it: centro unghie
  nl: nagelstudio
  pl: salon paznokci
  see: beauty salon

betting shop:
  de: Wettbüro
  en: betting shop, bookmaker
  es: casa de apuestas, casas de apuestas
  fr: bureau de paris
  it: sala scommesse
  nl: wedkantoor
  pl: zakład bukmacherski, bukmacher
  see: gambling, betting

estate agent:
  de: Immobilienmakler, Makler
  en: estate agent, real estate agency
  es: agencia inmobiliaria
  fr: agence immobilière
  it: agenzia immobiliare
  nl: makelaar, vastgoedmakelaar
  pl: biuro nieruchomości, pośrednicy nieruchomości

pastry shop:
  de: Konditorei
  en: pastry shop, confectioner
  es: pastelería, confitería
  fr: pâtisserie
  it: pasticceria
  nl: banketbakker
  pl: cukiernia
  see: bakery

snack bar:
  de: Imbissbude, Imbissstand, Imbiss
  en: snack bar
  es: bocatería
  fr: snack
  it: tavola calda, paninoteca
  nl: cafetaria, snackbar
  pl: bar przekąskowy, budki z jedzeniem, mała gastronomia
  see: fast food, kebab shop, chip shop

chip shop:
  de: Pommesbude
  en: chip shop
  fr: friterie
  nl: frituur
  see: snack bar

kebab shop:
  de: Dönerladen, Dönerläden
  en: kebab shop
  es: kebab
  fr: kebab
  it: kebab
  nl: kebabzaak
  pl: kebab
  see: snack bar

takeaway:
  de: zum Mitnehmen
  en: takeaway
  es: comida para llevar
  fr: vente à emporter
  it: asporto
  nl: afhaalmaaltijd, afhaalrestaurant
  pl: na wynos

food delivery:
  de: Essenslieferung
  en: food delivery
  es: reparto de comida
  fr: livraison de repas
  it: consegna di cibo
  nl: maaltijdbezorging
  pl: dowóz jedzenia

canteen:
  de: Kantine
  en: canteen
  es: comedor, cantina
  fr: cantine
  it: mensa
  nl: kantine
  pl: stołówka

caterer:
  de: Catering, Partyservice
  en: caterer, catering
  es: catering
  fr: traiteur
  it: catering
  nl: catering, traiteur
  pl: catering

hospitality industry:
  de: Gastgewerbe, Gastwirte
  en: hospitality industry
  es: hostelería, hosteleros
  fr: hôtellerie-restauration
  it: alloggio e ristorazione
  nl: horeca, horecazaken, horecabedrijven, horecagelegenheden
  pl: zakwaterowanie i gastronomia
  see: restaurant, hotel, food and drink establishments

food and drink establishments:
  de: Gastronomiebetriebe
  en: food and drink establishments
  es: establecimientos de restauración
  fr: établissements de restauration
  it: pubblici esercizi, esercizi pubblici, somministrazione di alimenti e bevande, somministrazione alimenti, esercizi di somministrazione
  nl: eet- en drinkgelegenheden
  pl: lokale gastronomiczne
  see: hospitality industry

menu:
  de: Speisekarte, Speiseplan
  en: menu
  es: menú
  fr: menu
  it: menù
  nl: menukaart, menu
  pl: jadłospis

alcohol licence:
  de: Schankerlaubnis, Gaststättenerlaubnis, Alkohollizenz, Alkohollizenzen
  en: alcohol licence
  es: licencia de alcohol
  fr: licence de débit de boissons
  it: licenza alcolici
  nl: drankvergunning, alcoholvergunning, drank- en horecavergunning
  pl: zezwolenie na sprzedaż alkoholu, koncesje na alkohol, zezwolenia na sprzedaż alkoholu
  see: trade licence

closing time:
  de: Sperrstunde, Ladenschluss
  en: closing time
  es: horario de cierre
  fr: heure de fermeture
  it: orario di chiusura
  nl: sluitingsuur, sluitingstijd
  pl: godzina zamknięcia
  see: opening hours

producers' market:
  de: Bauernmarkt
  en: producers' market, farmers' market
  es: mercado de productores
  fr: marché de producteurs
  it: mercato contadino
  nl: boerenmarkt
  pl: targ rolny
  see: street market

market trader:
  de: Marktbeschicker, Markthändler
  en: market trader
  es: vendedor ambulante
  fr: commerçant non sédentaire
  it: operatore mercatale
  nl: marktkramer, marktkoopman
  pl: handlarz targowy
  see: market stall, street market, showman

showman:
  de: Schausteller
  en: showman, fairground operator
  es: feriante
  fr: forain
  it: giostraio
  nl: foorkramers
  see: market trader

clearance sale:
  de: Schlussverkauf, Ausverkauf
  en: clearance sale
  es: rebajas
  fr: ?soldes
  it: ?saldi
  nl: uitverkoop, solden
  pl: wyprzedaż

shopping basket:
  de: Warenkorb
  en: shopping basket, basket of goods
  es: cesta de la compra
  fr: panier de consommation
  it: paniere
  nl: boodschappenmand
  pl: koszyk zakupów
  see: price index

consumer prices:
  de: Verbraucherpreise
  en: consumer prices
  es: precios de consumo
  fr: prix à la consommation
  it: prezzi al consumo
  nl: consumentenprijzen, consumptieprijzen
  pl: ceny konsumpcyjne, ceny detaliczne
  see: price index, inflation

selling price:
  de: Verkaufspreis
  en: selling price
  es: precio de venta
  fr: prix de vente
  it: prezzo di vendita
  nl: verkoopprijs, verkoopprijzen
  pl: cena sprzedaży
  see: price

construction costs:
  de: Baukosten, Baupreise
  en: construction costs
  es: costes de construcción
  fr: coût de la construction
  it: costo di costruzione
  nl: bouwkosten
  pl: koszty budowy
  see: price list

gold:
  de: Gold
  en: gold
  es: oro
  fr: ?or
  it: oro
  nl: goud
  pl: ?złoto

silver:
  de: Silber
  en: silver
  es: plata
  fr: ?argent
  it: argento
  nl: zilver
  pl: srebro

ceramics:
  de: Keramik
  en: ceramics, pottery
  es: cerámica, alfarería
  fr: céramique, poterie
  it: ceramica
  nl: keramiek, aardewerk
  pl: ceramika

footwear:
  de: Schuhe
  en: footwear, shoes
  es: calzado, zapatos
  fr: chaussures
  it: calzature, scarpe
  nl: schoenen, schoeisel
  pl: obuwie, buty

fashion:
  de: ?Mode
  en: fashion
  es: moda
  fr: ?mode
  it: moda
  nl: ?mode
  pl: moda
  see: clothing

rubber:
  de: Gummi, Kautschuk
  en: rubber
  es: caucho
  fr: caoutchouc
  it: gomma
  nl: rubber
  pl: guma, kauczuk

sawmill:
  de: Sägewerk
  en: sawmill
  es: aserradero
  fr: scierie
  it: segheria
  nl: zagerij
  pl: tartak

foundry:
  de: Gießerei
  en: foundry
  es: fundición
  fr: fonderie
  it: fonderia
  nl: gieterij
  pl: odlewnia

washing machine:
  de: Waschmaschine
  en: washing machine
  es: lavadora
  fr: machine à laver, lave-linge
  it: lavatrice
  nl: wasmachine
  pl: pralka
  see: household appliance

refrigerator:
  de: Kühlschrank
  en: refrigerator, fridge
  es: frigorífico, nevera
  fr: réfrigérateur, frigo
  it: frigorifero
  nl: koelkast
  pl: lodówka
  see: household appliance

pump:
  de: Pumpe
  en: pump
  es: ?bomba
  fr: pompe
  it: pompa
  nl: pomp
  pl: pompa

employer:
  de: Arbeitgeber
  en: employer
  es: empleador
  fr: employeur
  it: datore di lavoro, datori di lavoro
  nl: werkgever
  pl: pracodawca

jobseeker:
  de: Arbeitsuchende, Arbeitssuchende
  en: jobseeker, job seeker
  es: demandantes de empleo
  fr: demandeurs d'emploi
  it: in cerca di occupazione, disponibilità al lavoro, iscritti al collocamento
  nl: werkzoekende, werkzoekenden, NWWZ
  pl: poszukujący pracy
  see: unemployment

unemployment benefit:
  de: Arbeitslosengeld
  en: unemployment benefit
  es: prestación por desempleo, subsidio de desempleo, cobrar el paro
  fr: allocation chômage, assurance chômage
  it: indennità di disoccupazione, NASPI, ASpI
  nl: werkloosheidsuitkering, WW-uitkering, WW
  pl: zasiłek dla bezrobotnych
  see: unemployment

labour force:
  de: Erwerbspersonen, Erwerbsbevölkerung
  en: labour force, active population
  es: población activa
  fr: population active
  it: forze di lavoro, forza lavoro, popolazione attiva
  nl: beroepsbevolking
  pl: aktywni zawodowo, siła robocza
  see: labour market

employment contract:
  de: Arbeitsvertrag, Arbeitsverträge
  en: employment contract
  es: contrato de trabajo
  fr: contrat de travail
  it: contratto di lavoro, rapporti di lavoro
  nl: arbeidsovereenkomst, arbeidscontract
  pl: umowa o pracę
  see: new hires

fixed-term contract:
  de: befristeter Vertrag
  en: fixed-term contract, temporary contract
  es: contrato temporal
  fr: CDD, contrat à durée déterminée
  it: tempo determinato, contratto a termine, non a tempo indeterminato
  nl: tijdelijk contract, tijdelijke contracten, bepaalde duur
  pl: umowa na czas określony
  see: temporary work

agency work:
  de: Leiharbeit, Zeitarbeit, Arbeitnehmerüberlassung, Zeitarbeitsfirmen
  en: agency work, temp agency
  es: empresa de trabajo temporal, ETT
  fr: intérim, intérimaire
  it: lavoro interinale, lavoro somministrato, somministrazione di lavoro
  nl: uitzendwerk, uitzendarbeid, uitzendbureau, uitzendkracht
  pl: agencja pracy tymczasowej, pracownicy tymczasowi
  see: temporary work, employment agency

employment agency:
  de: private Arbeitsvermittler
  en: employment agency
  es: agencia de colocación
  fr: agence de placement
  it: agenzie per il lavoro
  nl: bemiddelingsbureau
  pl: agencje pracy, agencje zatrudnienia
  see: agency work

seasonal work:
  de: Saisonarbeit, Saisonarbeiter
  en: seasonal work, seasonal worker
  es: trabajo de temporada, temporero
  fr: travail saisonnier
  it: lavoro stagionale
  nl: seizoenswerk, seizoenarbeid
  pl: praca sezonowa

part-time:
  de: Teilzeit, Teilzeitbeschäftigte
  en: part-time, part-time work
  es: tiempo parcial, jornada parcial, media jornada
  fr: temps partiel
  it: part time, tempo parziale
  nl: deeltijd, deeltijds, deeltijdwerk, parttime
  pl: niepełny etat, niepełnozatrudnieni

full-time:
  de: Vollzeit, Vollzeitbeschäftigte
  en: full-time
  es: tiempo completo, jornada completa
  fr: temps plein, temps complet
  it: tempo pieno, full time
  nl: voltijd, voltijds, fulltime
  pl: pełny etat, pełnozatrudnieni

overtime:
  de: Überstunden, Mehrarbeit
  en: overtime
  es: horas extraordinarias, horas extra
  fr: heures supplémentaires
  it: lavoro straordinario
  nl: overwerk, overuren
  pl: nadgodziny, godziny nadliczbowe

night work:
  de: Nachtarbeit
  en: night work
  es: trabajo nocturno
  fr: travail de nuit
  it: lavoro notturno
  nl: nachtarbeid, nachtwerk
  pl: praca nocna
  see: shift work

flexible working hours:
  de: Gleitzeit
  en: flexible working hours, flexitime
  es: horario flexible
  fr: horaires flexibles
  it: orario flessibile
  nl: flexibele werktijden
  pl: elastyczny czas pracy

student job:
  de: Studentenjob, Ferienjob
  en: student job
  es: trabajo para estudiantes
  fr: job étudiant
  it: lavoro per studenti
  nl: studentenjob, jobstudent, studentenarbeid
  pl: praca studencka

minimum wage:
  de: Mindestlohn
  en: minimum wage
  es: salario mínimo, SMI
  fr: salaire minimum, SMIC
  it: salario minimo
  nl: minimumloon
  pl: płaca minimalna, minimalne wynagrodzenie

collective agreement:
  de: Tarifvertrag, Tarifverträge
  en: collective agreement
  es: convenio colectivo
  fr: convention collective
  it: contratto collettivo, CCNL, contratti integrativi
  nl: cao, collectieve arbeidsovereenkomst
  pl: układ zbiorowy
  see: pay negotiations

pay negotiations:
  de: Tarifverhandlungen
  en: pay negotiations, collective bargaining
  es: negociación colectiva
  fr: négociation collective
  it: contrattazione collettiva, contrattazione integrativa
  nl: cao-onderhandelingen
  pl: rokowania zbiorowe
  see: collective agreement

social contributions:
  de: Sozialbeiträge, Sozialabgaben
  en: social contributions
  es: cotizaciones sociales
  fr: cotisations sociales
  it: contributi previdenziali
  nl: sociale bijdragen, sociale premies
  pl: składki ZUS
  see: social security

work permit:
  de: Arbeitserlaubnis, Arbeitsgenehmigung
  en: work permit
  es: permiso de trabajo, autorización de trabajo
  fr: permis de travail
  it: permesso di lavoro
  nl: werkvergunning, tewerkstellingsvergunning, arbeidskaart
  pl: zezwolenie na pracę, pozwolenia na pracę

resignation:
  de: Eigenkündigung, Rücktritt
  en: resignation
  es: dimisión, baja voluntaria
  fr: démission
  it: ?dimissioni
  nl: vrijwillig ontslag
  pl: rezygnacja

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
  fr: ?carrière
  it: carriera
  nl: loopbaan, carrière
  pl: kariera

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
  see: job centre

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
  fr: conflit du travail
  it: controversie di lavoro
  nl: arbeidsconflict
  pl: spór zbiorowy
  see: strike

posted worker:
  de: entsandte Arbeitnehmer
  en: posted worker
  es: trabajador desplazado
  fr: travailleur détaché
  it: lavoratore distaccato
  nl: gedetacheerde werknemer
  pl: pracownik delegowany

white-collar worker:
  de: Büroangestellte
  en: white-collar worker, office worker
  es: oficinista
  fr: employé de bureau
  it: impiegati
  nl: bediende, kantoormedewerker
  pl: pracownik biurowy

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
  de: Subunternehmer, Nachunternehmer
  en: subcontractor, subcontracting
  es: subcontratista, subcontratación
  fr: sous-traitant, sous-traitance
  it: subappalto
  nl: onderaannemer
  pl: podwykonawca

building contractor:
  de: Bauunternehmen, Baufirma, Baufirmen
  en: building contractor
  es: empresa constructora
  fr: entreprise du bâtiment
  it: impresa edile
  nl: aannemer, bouwbedrijf
  pl: firma budowlana
  see: construction

plumber:
  de: Klempner, Installateur
  en: plumber
  es: fontanero
  fr: plombier
  it: ?idraulico
  nl: loodgieter
  pl: hydraulik

electrician:
  de: Elektriker
  en: electrician
  es: electricista
  fr: électricien
  it: elettricista
  nl: elektricien
  pl: elektryk

carpenter:
  de: Zimmermann
  en: carpenter
  es: carpintero
  fr: charpentier
  it: carpentiere
  nl: timmerman
  pl: cieśla
  see: joiner

joiner:
  de: Tischler, Schreiner
  en: joiner, cabinetmaker
  es: ebanista
  fr: menuisier
  it: falegname
  nl: schrijnwerker
  pl: stolarz
  see: carpenter

roofer:
  de: Dachdecker
  en: roofer
  es: techador
  fr: couvreur
  it: copritetto
  nl: dakdekker, dakwerker
  pl: dekarz

house painter:
  de: Anstreicher
  en: house painter
  es: pintor de edificios
  fr: peintre en bâtiment
  it: imbianchino
  nl: huisschilder
  pl: malarz pokojowy

welder:
  de: Schweißer
  en: welder
  es: soldador
  fr: soudeur
  it: saldatore
  nl: lasser
  pl: spawacz

blacksmith:
  de: Schmied
  en: blacksmith
  es: herrero
  fr: forgeron
  it: fabbro ferraio
  nl: smid
  pl: kowal

gardener:
  de: ?Gärtner
  en: gardener
  es: jardinero
  fr: jardinier
  it: giardiniere
  nl: tuinman, hovenier
  pl: ogrodnik

chef:
  de: Koch, Köche
  en: chef, cook
  es: cocinero
  fr: cuisinier
  it: cuoco
  nl: kok
  pl: kucharz

cleaner:
  de: Reinigungskraft, Reinigungskräfte
  en: cleaner
  es: personal de limpieza, limpiador
  fr: agent d'entretien
  it: addetto alle pulizie
  nl: schoonmaker, poetshulp
  pl: sprzątaczka
  see: cleaning service

caretaker:
  de: Hausmeister
  en: caretaker, janitor
  es: conserje
  fr: concierge
  it: custode
  nl: conciërge
  pl: dozorca, woźny

engineer:
  de: Ingenieur
  en: engineer
  es: ingeniero
  fr: ingénieur
  it: ingegnere
  nl: ingenieur
  pl: inżynier
  see: engineering

journalist:
  de: Journalist
  en: journalist
  es: periodista
  fr: journaliste
  it: giornalista
  nl: journalist
  pl: dziennikarz

miner:
  de: Bergmann, Bergleute
  en: miner
  es: ?minero
  fr: ?mineur
  it: minatore
  nl: mijnwerker
  pl: górnik
  see: mining

seafarer:
  de: Seeleute, Seemann
  en: seafarer, sailor
  es: marinero
  fr: gens de mer
  it: marinaio
  nl: zeeman, zeevarenden
  pl: marynarz

sales representative:
  de: Handelsvertreter
  en: sales representative
  es: agente comercial
  fr: agent commercial
  it: agente di commercio
  nl: handelsvertegenwoordiger
  pl: przedstawiciel handlowy

savings bank:
  de: Sparkasse
  en: savings bank
  es: caja de ahorros
  fr: caisse d'épargne
  it: cassa di risparmio
  nl: spaarbank
  pl: kasa oszczędnościowa
  see: bank

cooperative bank:
  de: Genossenschaftsbank, Volksbank
  en: cooperative bank, credit union
  es: cooperativa de crédito
  fr: banque coopérative
  it: credito cooperativo
  nl: coöperatieve bank
  pl: bank spółdzielczy
  see: bank

cheque:
  de: Scheck
  en: cheque
  es: cheque
  fr: chèque
  it: assegno bancario
  nl: cheque
  pl: czek

direct debit:
  de: Lastschrift
  en: direct debit
  es: domiciliación bancaria
  fr: prélèvement automatique
  it: addebito diretto
  nl: automatische incasso
  pl: polecenie zapłaty

debt collection:
  de: Inkasso
  en: debt collection
  es: cobro de deudas
  fr: recouvrement de créances
  it: recupero crediti
  nl: incassobureau
  pl: windykacja
  see: debt

instalment:
  de: Ratenzahlung, Ratenzahlung Steuern
  en: instalment, instalments
  es: pago a plazos, pago fraccionado, fraccionamientos
  fr: paiement échelonné
  it: rateizzazione, rateizzazioni, rateazioni
  nl: afbetaling, afbetalingsplan
  pl: raty, rozłożenie na raty
  see: payment deferral

advance payment:
  de: Vorauszahlung, Vorschuss
  en: advance payment
  es: anticipo
  fr: acompte
  it: acconto
  nl: voorschot
  pl: zaliczka

security deposit:
  de: Kaution
  en: security deposit
  es: fianza
  fr: ?dépôt de garantie
  it: ?deposito cauzionale
  nl: waarborgsom
  pl: kaucja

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

household debt:
  de: Verschuldung privater Haushalte
  en: household debt
  es: deuda de los hogares
  fr: endettement des ménages
  it: debito delle famiglie
  nl: schulden van huishoudens
  pl: zadłużenie gospodarstw domowych, zadłużenie gospodarstw
  see: debt

profitability:
  de: Rentabilität
  en: profitability
  es: rentabilidad
  fr: rentabilité
  it: redditività
  nl: winstgevendheid, rendabiliteit
  pl: rentowność
  see: profit

profit and loss account:
  de: Gewinn- und Verlustrechnung
  en: profit and loss account, income statement
  es: cuenta de resultados
  fr: compte de résultat
  it: conto economico
  nl: resultatenrekening
  pl: rachunek zysków i strat
  see: annual accounts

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
  fr: hausse des prix
  it: rincaro, aumento dei prezzi
  nl: prijsstijging
  pl: podwyżka cen, wzrost cen
  see: inflation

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

female employment:
  de: Frauenerwerbstätigkeit
  en: female employment
  es: empleo femenino
  fr: emploi féminin
  it: occupazione femminile
  nl: vrouwelijke tewerkstelling
  pl: zatrudnienie kobiet
  see: employment

youth employment:
  de: Jugendbeschäftigung, Jobs für Jugendliche
  en: youth employment
  es: empleo juvenil, empleo joven
  fr: emploi des jeunes
  it: occupazione giovanile
  nl: jongerentewerkstelling
  pl: zatrudnienie młodzieży, praca dla młodych
  see: youth unemployment

platform work:
  de: Plattformarbeit
  en: platform work, gig work
  es: trabajo en plataformas
  fr: travail de plateforme
  it: lavoro su piattaforma
  nl: platformwerk
  pl: praca platformowa

precarious work:
  de: prekäre Beschäftigung
  en: precarious work
  es: precariedad laboral
  fr: emploi précaire
  it: lavoro precario, precariato
  nl: precair werk
  pl: prekariat
  see: temporary work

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

traders' association:
  de: Werbegemeinschaft, Gewerbeverein
  en: traders' association
  es: asociación de comerciantes
  fr: association de commerçants
  it: associazione dei commercianti
  nl: winkeliersvereniging, handelaarsvereniging
  pl: stowarzyszenie kupców

consumer organisation:
  de: Verbraucherzentrale
  en: consumer organisation
  es: asociación de consumidores
  fr: association de consommateurs
  it: associazione dei consumatori
  nl: consumentenorganisatie
  pl: organizacja konsumencka
  see: consumer protection

business group:
  de: Konzern, Unternehmensgruppe
  en: business group, corporate group
  es: grupo empresarial
  fr: groupe d'entreprises
  it: gruppo di imprese
  nl: concern
  pl: grupa kapitałowa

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
  it: imprese innovative
  nl: innovatieve bedrijven
  pl: przedsiębiorstwa innowacyjne
  see: startup

offshoring:
  de: Standortverlagerung
  en: offshoring
  es: deslocalización
  fr: délocalisation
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
  nl: herstructurering
  pl: restrukturyzacja

monopoly:
  de: Monopol
  en: monopoly
  es: monopolio
  fr: monopole
  it: monopolio
  nl: monopolie
  pl: monopol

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

large retail outlets:
  de: großflächiger Einzelhandel
  en: large retail outlets
  es: grandes superficies
  fr: grandes surfaces
  it: grandi strutture di vendita, grande distribuzione, grandi strutture, GDO
  nl: grootschalige detailhandel
  pl: sklepy wielkopowierzchniowe
  see: supermarket, shopping centre, medium-sized retail outlets

medium-sized retail outlets:
  en: medium-sized retail outlets
  es: medianas superficies
  fr: moyennes surfaces
  it: medie strutture di vendita, medie strutture
  see: large retail outlets

factory outlet:
  de: Fabrikverkauf, Outlet
  en: factory outlet
  es: outlet
  fr: magasin d'usine
  it: outlet
  nl: outlet
  pl: outlet

pop-up shop:
  de: Pop-up-Store
  en: pop-up shop
  es: tienda efímera
  fr: boutique éphémère
  it: temporary shop
  nl: pop-upwinkel
  pl: sklep tymczasowy

mail order:
  de: Versandhandel
  en: mail order
  es: venta por correo
  fr: vente par correspondance
  it: vendita per corrispondenza
  nl: postorder
  pl: sprzedaż wysyłkowa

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

cheese shop:
  de: Käseladen
  en: cheese shop
  es: quesería
  fr: fromagerie
  it: negozio di formaggi
  nl: kaaswinkel
  pl: sklep z serami

record shop:
  de: Plattenladen
  en: record shop
  es: tienda de discos
  fr: disquaire
  it: negozio di dischi
  nl: platenwinkel
  pl: sklep płytowy

haberdashery:
  de: Kurzwaren
  en: haberdashery
  es: mercería
  fr: mercerie
  it: merceria
  nl: fournituren
  pl: pasmanteria

internet cafe:
  de: Internetcafé
  en: internet cafe
  es: cibercafé
  fr: cybercafé
  it: internet point
  nl: internetcafé
  pl: kafejka internetowa
  see: call shop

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

goldsmith:
  de: Goldschmied
  en: goldsmith
  es: orfebre
  fr: orfèvre
  it: orafo, oreficeria
  nl: goudsmid
  pl: złotnik
  see: jeweller

glazier:
  de: ?Glaser, Glaserei
  en: glazier
  es: cristalero
  fr: vitrier
  it: vetraio
  nl: glazenmaker
  pl: szklarz

upholsterer:
  de: Polsterer
  en: upholsterer
  es: tapicero
  fr: tapissier
  it: tappezziere
  nl: stoffeerder
  pl: tapicer

stonemason:
  de: Steinmetz
  en: stonemason
  es: ?cantero
  fr: tailleur de pierre
  it: scalpellino
  nl: steenhouwer
  pl: kamieniarz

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

legal metrology:
  de: Eichamt, Eichwesen
  en: legal metrology, weights and measures
  es: metrología legal
  fr: métrologie légale
  it: metrologia legale, ufficio metrico
  nl: ijkwezen
  pl: urząd miar, metrologia prawna

service voucher:
  de: Dienstleistungsscheck, Dienstleistungsschecks
  en: service voucher
  es: cheque servicio
  fr: titres-services
  it: voucher lavoro, lavoro accessorio, buoni lavoro
  nl: dienstencheques
  pl: czeki usługowe
  see: domestic worker

disability employment:
  de: Beschäftigung Schwerbehinderter
  en: disability employment
  es: empleo de personas con discapacidad
  fr: emploi des personnes handicapées
  it: collocamento mirato, collocamento obbligatorio
  nl: werk voor arbeidsgehandicapten
  pl: zatrudnienie niepełnosprawnych
  see: sheltered workshop

workfare:
  de: Ein-Euro-Job, Ein-Euro-Jobs, Arbeitsgelegenheiten
  en: workfare
  es: trabajos de colaboración social
  fr: contrats aidés
  it: lavori socialmente utili, LSU, cantieri di lavoro
  nl: wijk-werken, participatiebanen
  pl: prace interwencyjne
  see: labour market integration

electronics shop:
  de: Elektrogeschäft, Elektrogeschäfte, Elektronikmarkt
  en: electronics shop
  es: tienda de electrónica
  fr: magasin d'électronique
  it: negozio di elettronica
  nl: elektronicawinkel, elektrozaak
  pl: sklep elektroniczny

phone shop:
  de: Handyladen, Handyläden
  en: phone shop
  es: tienda de móviles
  fr: boutique de téléphonie
  it: negozio di telefonia
  nl: telefoonwinkel
  pl: salon GSM

business relocation:
  de: Firmenumzug, Firmenumzüge, Betriebsverlagerung
  en: business relocation
  es: traslado de empresas
  fr: transfert d'entreprise
  it: trasferimento di sede
  nl: bedrijfsverplaatsing, bedrijfsverhuizingen
  pl: przeniesienie firmy

consumer complaint:
  de: Verbraucherbeschwerde, Verbraucherbeschwerden
  en: consumer complaint
  es: reclamaciones de consumo
  fr: réclamations des consommateurs
  it: reclami dei consumatori
  nl: consumentenklachten
  pl: skargi konsumentów
  see: consumer protection, complaint

business grants:
  de: Unternehmensförderung, Zuschüsse für Firmen
  en: business grants
  es: ayudas a empresas, ayudas a pymes, subvenciones a empresas
  fr: aides aux entreprises
  it: contributi alle imprese, incentivi alle imprese, aiuti alle imprese, agevolazioni alle imprese
  nl: bedrijfssteun, ondernemerssubsidie, steun aan ondernemingen
  pl: dotacje dla firm
  see: state aid, subsidy

top earners:
  de: Spitzenverdiener, Topverdiener
  en: top earners
  es: rentas altas
  fr: hauts revenus
  it: redditi alti
  nl: hoge inkomens, topinkomens
  pl: najlepiej zarabiający
  see: income bracket, remuneration of officials

business takeover:
  de: Unternehmensnachfolge, Geschäftsübernahme
  en: business succession
  es: traspaso de negocios, relevo empresarial
  fr: reprise d'entreprise
  it: subingresso, subingressi
  nl: bedrijfsopvolging
  pl: sukcesja firm
  see: merger
