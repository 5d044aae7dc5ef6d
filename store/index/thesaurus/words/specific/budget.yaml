# Taxes, budgets and procurement: narrow subjects of open data portals. See ../../compile.c.

revenue:
  de: Einnahmen
  en: revenue
  es: ingresos, recaudación
  fr: recettes
  it: entrate, ?entrata, incassi
  nl: ontvangsten, inkomsten
  pl: wpływy, przychody, dochody budżetu
  see: public budget, tax revenue, local government revenue, final accounts, budget execution, budget estimate, university budget

expenditure:
  de: Ausgaben
  en: expenditure, spending, expenses
  es: gastos, gasto
  fr: dépenses
  it: spese, spesa, ?uscite, ?uscita
  nl: uitgaven
  pl: wydatki, wydatki budżetu
  see: public spending, public budget, municipal spending, final accounts, budget execution, budget estimate, university budget, cost

municipal spending:
  de: Gemeindeausgaben, Ausgaben der Gemeinde
  en: municipal spending
  es: gastos municipales, gastos del ayuntamiento
  fr: dépenses communales
  it: spese comunali
  nl: gemeentelijke uitgaven
  pl: wydatki gminy, wydatki miasta
  see: expenditure, municipal budget, public spending
  broader: public spending

municipal property:
  bg: общинска собственост
  de: Liegenschaften, städtisches Eigentum, städtische Immobilien, Gemeindeeigentum, Gemeindevermögen, Immobilienbesitz, kommunale Immobilien
  el: δημοτική περιουσία
  en: municipal property, public property
  es: patrimonio municipal, inmuebles municipales, inventario de bienes, bienes municipales, propiedades del ayuntamiento, propiedades municipales
  fr: patrimoine immobilier
  ga: maoin bhardasach
  hr: gradska imovina
  it: patrimonio immobiliare, immobili comunali, immobili pubblici, immobili di proprietà, patrimonio comunale, inventario beni
  mt: proprjetà tal-kunsill
  nl: stadseigendom, gemeentelijk vastgoed, stadspatrimonium, gemeentelijk eigendom, gemeentelijke eigendommen
  pl: mienie komunalne, nieruchomości gminne, majątek gminy, majątek miasta, nieruchomości miejskie, mienie
  ro: patrimoniul municipiului
  sk: obecný majetok
  see: real estate, public building, municipal buildings, municipal land, public property, property auction
  broader: public property
  see it: beni immobili
  see nl: eigendommen

municipal buildings:
  de: städtische Gebäude
  en: municipal buildings
  es: edificios municipales
  fr: bâtiments communaux
  it: edifici comunali
  nl: stadsgebouwen
  pl: budynki gminne
  see: municipal property
  broader: public building

municipal land:
  de: städtische Grundstücke
  en: municipal land
  es: suelo municipal
  fr: terrains communaux
  it: terreni comunali
  nl: gemeentegrond
  pl: grunty gminne
  see: municipal property
  broader: municipal property

local charges:
  de: kommunale Gebühren
  en: local charges
  es: tasas municipales
  fr: redevances communales
  it: tariffe comunali
  nl: gemeentelijke retributies
  pl: opłaty lokalne
  see: local tax
  broader: fee

final accounts:
  de: Haushaltsrechnung, Rechnungsabschluss, Jahresrechnung
  en: final accounts, budget outturn
  es: liquidación del presupuesto, cuenta general, gastos liquidados, ingresos liquidados
  fr: compte administratif
  it: rendiconto, consuntivo, bilancio consuntivo
  nl: begrotingsrekening, jaarrekening
  pl: sprawozdanie budżetowe
  see: public budget, annual accounts, budget execution, revenue, expenditure, municipal budget

budget execution:
  de: Haushaltsvollzug
  en: budget execution
  es: ejecución presupuestaria
  fr: exécution budgétaire
  it: esecuzione del bilancio
  nl: begrotingsuitvoering
  pl: wykonanie budżetu
  see: final accounts, revenue, expenditure

payment times:
  de: Zahlungsdauer, Zahlungsfristen, Zahlungsmoral
  en: payment times
  es: periodo medio de pago, PMP, plazo de pago proveedores
  fr: délai de paiement
  it: tempestività dei pagamenti, tempi di pagamento, indicatore di tempestività, tempestività pagamenti, tempi medi di pagamento
  nl: betaaltermijn
  pl: terminy płatności, terminowość płatności
  see: late payment, payment terms, payment reminder, unpaid invoices

grant recipient:
  de: Begünstigte, Zuwendungsempfänger, Fördermittelempfänger, Subventionsempfänger, Fördermittel Empfänger
  en: grant recipient, beneficiary
  es: beneficiario
  fr: bénéficiaire
  it: beneficiari, beneficiario
  nl: begunstigde, subsidieontvanger
  pl: beneficjent, beneficjenci
  see: subsidy, business grants

recovery and resilience plan:
  bg: ПВУ
  de: Aufbauplan
  en: recovery and resilience plan
  es: plan de recuperación
  fr: plan de relance
  hr: NPOO
  it: PNRR, piano di ripresa e resilienza
  nl: relanceplan, herstelplan
  pl: KPO, krajowy plan odbudowy
  pt: PRR
  ro: PNRR
  sk: plán obnovy
  see: EU funds, NextGenerationEU, structural funds, European Social Fund, ERDF, Horizon Europe, disaster recovery
  broader: EU funds

NextGenerationEU:
  de: Wiederaufbaufonds, NextGenerationEU
  en: NextGenerationEU
  es: fondos Next Generation, fondos de recuperación, Next Generation, NextGenerationEU
  fr: NextGenerationEU
  it: NextGenerationEU
  nl: NextGenerationEU
  pl: NextGenerationEU
  see: recovery and resilience plan
  broader: EU funds

European Social Fund:
  da: Socialfonden
  de: Europäischer Sozialfonds, ESF
  en: European Social Fund
  es: Fondo Social Europeo, ?FSE
  fr: Fonds social européen, ?FSE
  it: Fondo sociale europeo, ?FSE
  nl: Europees Sociaal Fonds, ESF
  pl: Europejski Fundusz Społeczny, EFS
  pt: fundo social europeu, FSE
  sv: ESF
  see: EU funds, structural funds, recovery and resilience plan, ERDF, Horizon Europe, subsidy
  broader: EU funds

minor contract:
  de: Kleinaufträge
  en: minor contract
  es: contratos menores, contrato menor
  fr: marché de faible montant
  it: affidamenti in economia, cottimo fiduciario, sotto soglia
  nl: opdracht van beperkte waarde
  pl: zamówienia podprogowe
  see: contract award, direct award
  see pl: zapytania ofertowe
  broader: contract award

direct award:
  de: Direktvergabe, freihändige Vergabe
  el: απευθείας ανάθεση
  en: direct award
  es: adjudicación directa
  fr: marché de gré à gré
  it: affidamento diretto, affidamenti diretti
  nl: onderhandse gunning
  pl: zamówienie z wolnej ręki
  pt: ajuste direto
  ro: achiziție directă
  see: minor contract, contract award, contractor
  broader: contract award

public works:
  bg: благоустройствени дейности
  cs: veřejné stavební práce
  de: öffentliche Bauvorhaben, öffentliche Bauarbeiten
  el: δημόσια έργα
  en: public works
  es: obras públicas, obra pública, obras municipales
  fr: travaux publics
  hr: javni radovi
  it: lavori pubblici, opere pubbliche
  nl: openbare werken
  pl: roboty publiczne
  pt: obras públicas, obra pública
  ro: lucrări publice
  see: civil engineering, public procurement, public investment, unfinished public works
  see it: programma triennale lavori

public investment:
  de: öffentliche Investitionen
  en: public investment
  es: inversión pública
  fr: investissement public
  it: investimenti pubblici
  nl: overheidsinvesteringen
  pl: inwestycje publiczne, inwestycje miejskie
  see: public works
  broader: public spending

property auction:
  de: Immobilienversteigerung
  en: property auction
  es: subasta de inmuebles
  fr: vente aux enchères immobilière
  it: aste di vendita, aste immobiliari, aste di vendita immobili
  nl: openbare verkoop
  pl: licytacja nieruchomości, przetargi na nieruchomości
  see: auction, municipal property, foreclosure, land sale, sale of public property
  broader: auction

sale of public property:
  de: Verkauf städtischer Immobilien
  en: sale of public property
  es: enajenación
  fr: cession immobilière publique
  it: alienazioni, piano alienazioni, piano delle alienazioni
  nl: verkoop gemeentelijk vastgoed
  pl: sprzedaż nieruchomości gminnych
  see: property auction

price list:
  de: Preisliste, Preisverzeichnis
  en: price list
  es: lista de precios
  fr: liste de prix
  it: elenco prezzi, listino
  nl: prijslijst
  pl: cennik
  see: price, construction price list, construction costs
  broader: price

construction price list:
  de: Baupreisliste
  en: construction price list
  es: base de precios
  fr: bordereau de prix
  it: prezzario, prezziario
  nl: prijslijst bouwwerken
  pl: cennik robót budowlanych
  see: price list, construction costs
  broader: price list

wholesale price:
  bg: цени на едро
  cs: velkoobchodní ceny
  da: engrospriser
  de: Großhandelspreis, Großmarktpreise
  el: τιμές χονδρικής
  en: wholesale price
  es: precios mayoristas, precios al por mayor
  et: hulgihinnad
  fi: tukkuhinnat
  fr: prix de gros
  ga: praghsanna mórdhíola
  hr: veleprodajne cijene
  hu: nagykereskedelmi árak
  it: prezzi all'ingrosso
  lt: didmeninės kainos
  lv: vairumtirdzniecības cenas
  mt: prezzijiet bl-ingrossa
  nl: groothandelsprijs
  pl: ceny hurtowe, ceny w hurcie
  pt: preços grossistas
  ro: prețuri angro
  sk: veľkoobchodné ceny
  sl: veleprodajne cene
  sv: grossistpriser
  see: price, wholesale, agricultural prices
  broader: price
