# Shops, trades and businesses: narrow subjects of open data portals.
# See ../../compile.c.

jeweller:
  de: Juwelier
  en: jeweller
  es: joyería
  fr: bijouterie
  it: gioielleria
  nl: juwelier
  pl: jubiler
  see: jewellery, goldsmith, gold buyer
  broader: shop

jewellery:
  de: Schmuck
  en: jewellery
  es: joyas
  fr: bijoux
  it: gioielli
  nl: sieraden
  pl: biżuteria
  see: jeweller

greengrocer:
  de: Gemüseladen, Obstladen
  en: greengrocer
  es: verdulería, frutería
  fr: marchand de primeurs
  hu: zöldséges
  it: fruttivendolo
  nl: groenteboer
  pl: warzywniak
  broader: grocery store

pizzeria:
  bg: пицария
  cs: pizzerie
  da: pizzeria
  de: Pizzeria
  en: pizzeria
  es: pizzería
  fi: pizzeria
  fr: pizzeria
  hr: pizzeria
  hu: pizzéria
  it: pizzeria
  lt: picerija
  lv: picērija
  nl: pizzeria
  pl: pizzeria
  ro: pizzerie
  sk: pizzeria
  sl: picerija
  sv: pizzeria
  see: pizza, restaurant, café, bar, caterer
  broader: restaurant

pizza:
  de: Pizza
  en: pizza
  es: pizza
  fr: pizza
  it: pizza
  nl: pizza
  pl: pizza
  see: pizzeria
  broader: food

liquor store:
  de: Spirituosengeschäft
  en: liquor store, off-licence
  es: licorería
  fr: magasin de spiritueux
  it: negozio di liquori
  nl: slijterij
  pl: sklep monopolowy
  see: wine shop, drinks shop
  broader: shop

wine shop:
  de: Weinhandlung, Weinhandlungen
  en: wine shop
  es: tienda de vinos
  et: veinipood, veinipoe, veinipoodi
  fr: caviste
  ga: siopa fíona
  it: negozio di vini
  nl: wijnhandel
  pl: sklep z winem
  see: liquor store, wine, viticulture, vineyard, grape, winery, winemaker
  broader: shop

drinks shop:
  de: Getränkemarkt, Getränkemärkte
  en: drinks shop
  es: tienda de bebidas
  fr: magasin de boissons
  it: negozio di bevande
  nl: drankenhandel
  pl: sklep z napojami
  see: liquor store
  broader: shop

perfumery:
  de: Parfümerie
  en: perfumery
  es: perfumería
  fr: parfumerie
  it: profumeria
  nl: parfumerie
  pl: perfumeria
  see: cosmetics
  broader: shop

stationery:
  de: Schreibwaren
  en: stationery
  es: papelería
  fr: papeterie
  it: cartoleria
  nl: kantoorboekhandel
  pl: artykuły papiernicze
  ro: papetărie
  see: paper, pulp, paper industry, cardboard

shoe shop:
  de: Schuhgeschäft
  en: shoe shop
  es: zapatería
  fr: magasin de chaussures
  it: negozio di scarpe
  nl: schoenenwinkel
  pl: sklep obuwniczy
  see: footwear
  broader: shop

antique shop:
  de: Antiquitäten
  en: antique shop, antiques
  es: anticuario
  fr: antiquaire
  it: antiquariato
  nl: antiekwinkel
  pl: antyki
  broader: shop

department store:
  cs: obchodní dům
  de: Kaufhaus, Warenhaus, Kaufhäuser
  en: department store
  es: grandes almacenes
  et: kaubamaja
  fr: grand magasin
  it: grandi magazzini
  nl: warenhuis, warenhuizen
  pl: dom towarowy
  sk: obchodný dom
  see: shopping centre, shopping street
  broader: shop

night shop:
  de: Spätkauf, Spätverkauf, Späti, Spätis
  en: night shop
  es: tienda nocturna
  fr: épicerie de nuit
  it: negozio notturno
  nl: nachtwinkel, avondwinkel
  pl: sklep nocny
  see: kiosk
  broader: kiosk

pawnshop:
  de: Pfandhaus, Pfandleihe
  en: pawnshop
  es: casa de empeños
  fr: prêteur sur gages
  it: banco dei pegni
  nl: pandjeshuis
  pl: lombard
  see: gold buyer

tattoo:
  de: Tätowierung, Tattoostudio, Tätowierer
  en: tattoo, tattoo studio
  es: tatuaje
  fr: tatouage
  it: tatuaggio, tatuatori
  nl: tatoeage
  pl: tatuaż

market hall:
  de: Markthalle
  en: market hall, covered market
  es: mercado de abastos
  fi: kauppahalli
  fr: marché couvert, ?halle
  hu: vásárcsarnok
  it: mercato coperto
  nl: markthal
  pl: hala targowa
  sk: tržnica
  sv: saluhall
  see: market, producers' market, flea market, Christmas market
  broader: market

market stall:
  de: Marktstand, Marktstände, Standplatz, Standplätze, Marktstandplätze, Wochenmarktstände
  en: market stall
  es: puesto de mercado, puestos del mercadillo, puestos de mercado
  fr: étal de marché
  it: bancarella, bancarelle, posteggi
  nl: marktkraam, marktkramen, standplaatsen, marktplaatsen
  pl: stragan
  see: market, street vendor, market trader

wholesale market:
  de: Großmarkt
  en: wholesale market
  es: mercado mayorista
  fr: marché de gros
  it: mercato all'ingrosso
  nl: groothandelsmarkt
  pl: rynek hurtowy
  see: market
  broader: wholesale

sales area:
  de: Verkaufsfläche
  en: sales area, retail space
  es: superficie de venta
  fr: surface de vente
  it: superficie di vendita
  nl: winkelvloeroppervlakte
  pl: powierzchnia sprzedaży, powierzchnia handlowa
  see: retail

commercial premises:
  de: Ladenlokal, Gewerberäume, Geschäftslokal, Geschäftslokale
  en: commercial premises
  es: local comercial
  fr: local commercial, locaux commerciaux
  it: locale commerciale, locali commerciali
  nl: handelspand, winkelpand, handelspanden, bedrijfspand, winkelpanden, bedrijfspanden
  pl: lokal użytkowy, lokale użytkowe
  see: vacant shops
  broader: commercial property
  see de: Gewerbemieten
  see es: censo de locales

Sunday shopping:
  de: verkaufsoffener Sonntag
  en: Sunday shopping, Sunday trading
  es: apertura dominical
  fr: ouverture dominicale
  it: apertura domenicale
  nl: koopzondag
  pl: niedziela handlowa, niedziele handlowe

business closure:
  de: Gewerbeabmeldung, Betriebsschließung, Firmenschließungen, Geschäftsaufgaben, geschlossene Geschäfte
  en: business closure
  es: cierre de empresas, sociedades disueltas, negocios cerrados
  fr: cessation d'activité
  it: imprese cessate, cessazioni imprese, cessazioni di attività, mortalità delle imprese
  nl: bedrijfsbeëindiging, stopzettingen, opheffingen, stopgezette ondernemingen
  pl: likwidacja działalności, wykreślone firmy, zamknięte firmy, zamknięte sklepy
  see: insolvency, new businesses

family business:
  de: Familienunternehmen
  en: family business
  es: empresa familiar
  fr: entreprise familiale
  it: impresa familiare
  nl: familiebedrijf
  pl: firma rodzinna
  broader: company

company size:
  de: Unternehmensgröße, Betriebsgröße
  en: company size
  es: tamaño de empresa
  fr: taille d'entreprise
  it: dimensione aziendale
  nl: bedrijfsgrootte
  pl: wielkość przedsiębiorstwa
  see: business statistics

headquarters:
  de: Hauptsitz, Firmensitz
  en: headquarters, head office
  es: sede social
  fr: siège social
  it: sede legale
  nl: hoofdkantoor
  pl: siedziba firmy

cooperative society:
  bg: кооперация
  cs: družstvo, družstev
  da: andelsselskab
  de: Genossenschaft
  el: συνεταιρισμός
  en: cooperative society
  es: sociedad cooperativa
  et: ühistu
  fr: société coopérative
  ga: comharchumann, comharchumainn
  hr: zadruga
  it: società cooperativa
  lt: kooperatyvas
  lv: kooperatīvs
  mt: koperattiva
  nl: coöperatie
  pl: spółdzielnia
  sk: družstvo
  sl: zadruga
  see: agricultural cooperative, producer organisation

service sector:
  de: Dienstleistungssektor
  en: service sector, tertiary sector
  es: sector terciario
  fr: secteur tertiaire
  it: settore terziario
  nl: dienstensector
  pl: sektor usług
  see: economic activity
  see pl: punkty usługowe, zakłady usługowe

trade balance:
  de: Handelsbilanz
  en: trade balance
  es: balanza comercial
  fr: balance commerciale
  it: bilancia commerciale
  nl: handelsbalans
  pl: bilans handlowy
  broader: foreign trade

producer prices:
  de: Erzeugerpreise
  en: producer prices
  es: precios industriales
  fr: prix à la production
  it: prezzi alla produzione
  nl: producentenprijzen
  pl: ceny producentów
  see: agricultural prices, price index

economic development agency:
  de: Wirtschaftsförderung
  en: economic development agency, business promotion
  es: promoción económica
  fr: promotion économique
  it: promozione economica
  nl: economische stimulering
  pl: wspieranie przedsiębiorczości

free zone:
  de: Sonderwirtschaftszone, Freizone
  en: free zone, special economic zone
  es: zona franca
  fr: zone franche
  it: zona franca
  lt: laisvoji ekonominė zona
  nl: vrijhandelszone
  pl: specjalna strefa ekonomiczna

leather:
  de: Leder
  en: leather
  es: cuero
  fr: cuir
  it: cuoio
  nl: leder
  pl: skóra wyprawiona
  see: tannery
  see fr: maroquinerie

tannery:
  de: Gerberei
  en: tannery
  es: curtiduría
  fr: tannerie
  it: conceria
  nl: leerlooierij
  pl: garbarnia
  see: leather

slot machine:
  de: Spielautomat
  en: slot machine
  es: tragaperras
  fr: machine à sous
  hu: nyerőgép
  it: slot machine
  nl: gokautomaat, speelautomaat, gokkast
  pl: automat do gier
  see: gambling, casino, lottery, betting
  broader: gambling

amusement arcade:
  de: Spielhalle
  en: amusement arcade
  es: salón de juegos
  fr: salle de jeux
  it: sala giochi
  nl: speelhal
  pl: salon gier
  broader: gambling

delicatessen:
  de: Feinkost
  en: delicatessen
  es: tienda gourmet
  fr: épicerie fine
  it: negozio di gastronomia
  nl: delicatessenzaak
  pl: delikatesy
  broader: grocery store

sports shop:
  de: Sportgeschäft
  en: sports shop
  es: tienda de deportes
  fr: magasin de sport
  it: negozio di articoli sportivi
  nl: sportwinkel
  pl: sklep sportowy
  broader: shop

bike shop:
  de: Fahrradladen
  en: bike shop
  es: tienda de bicicletas
  fr: magasin de vélos
  it: negozio di biciclette
  nl: fietsenwinkel
  pl: sklep rowerowy
  broader: shop

souvenir shop:
  de: Souvenirladen
  en: souvenir shop
  es: tienda de recuerdos
  fr: boutique de souvenirs
  it: negozio di souvenir
  nl: souvenirwinkel
  pl: sklep z pamiątkami
  broader: shop

health food shop:
  de: Reformhaus
  en: health food shop
  es: tienda de dietética
  fr: magasin diététique
  it: negozio di alimenti naturali
  nl: natuurvoedingswinkel
  pl: sklep ze zdrową żywnością
  see: organic shop, herbalist
  broader: shop

organic shop:
  de: Bioladen
  en: organic shop
  es: tienda ecológica
  fr: magasin bio
  it: negozio biologico
  nl: biowinkel
  pl: sklep ekologiczny
  see: health food shop
  broader: grocery store

herbalist:
  de: Kräuterladen
  en: herbalist
  es: herbolario
  fr: herboristerie
  it: erboristeria
  nl: kruidenwinkel
  pl: sklep zielarski
  see: health food shop
  broader: shop

discount store:
  de: Discounter
  en: discount store
  es: tienda de descuento
  fr: hard-discount
  it: hard discount
  nl: discountwinkel
  pl: dyskont spożywczy, dyskonty
  broader: supermarket

hypermarket:
  cs: hypermarket
  de: Verbrauchermarkt
  en: hypermarket
  es: hipermercado
  fr: hypermarché
  hu: hipermarket
  it: ipermercato
  nl: hypermarkt
  pl: hipermarket
  pt: hipermercado
  ro: hipermarket
  see: supermarket, grocery store, convenience store
  broader: supermarket

franchise:
  de: Franchise
  en: franchise
  es: franquicia comercial
  fr: commerce franchisé
  it: franchising
  nl: franchise
  pl: franczyza

historic shop:
  de: Traditionsgeschäft, historische Läden, Traditionsgeschäfte
  en: historic shop
  es: comercio histórico, comercios centenarios
  fr: commerce historique
  it: bottega storica, negozio storico, botteghe storiche, locali storici, attività storiche, negozi storici, esercizi storici
  nl: historische winkel
  pl: sklep z tradycjami
  broader: shop

vacant shops:
  de: Ladenleerstand, leere Läden
  en: vacant shops
  es: locales vacíos
  fr: vacance commerciale
  it: negozi sfitti, locali sfitti
  nl: winkelleegstand, leegstaande handelspanden, leegstand winkels, leegstaande winkels, leegstand handelspanden
  pl: puste lokale użytkowe, puste lokale, wolne lokale użytkowe
  see: commercial premises, vacant property
  broader: vacant property

shop window:
  de: Schaufenster
  en: shop window
  es: escaparate
  fr: devanture
  it: vetrina del negozio
  nl: etalage
  pl: witryna sklepowa

wine bar:
  de: Weinbar, Vinothek
  en: wine bar
  es: vinoteca
  fr: bar à vin
  it: enoteca
  nl: wijnbar
  pl: bar winny
  broader: bar

market share:
  de: Marktanteil
  en: market share
  es: cuota de mercado
  fr: part de marché
  it: quota di mercato
  nl: marktaandeel
  pl: udział w rynku

subsidiary company:
  de: Tochtergesellschaft
  en: subsidiary company
  es: empresa filial
  fr: société filiale
  it: società controllata
  nl: dochteronderneming
  pl: spółka zależna
  broader: company
