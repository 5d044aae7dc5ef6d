# Taxes, budgets and procurement: narrow subjects of open data portals. See ../../compile.c.

revenue:
  de: Einnahmen, Gemeindeeinnahmen, Steuereinnahmen, Einnahmen der Gemeinde
  en: revenue, municipal revenue
  es: ingresos, recaudación, ingresos municipales, ingresos del ayuntamiento
  fr: recettes, recettes communales
  it: entrate, ?entrata, incassi
  nl: ontvangsten, inkomsten, gemeentelijke inkomsten
  pl: wpływy, przychody, dochody gminy, dochody budżetu, dochody miasta
  see: public budget

expenditure:
  de: Ausgaben, Gemeindeausgaben, Ausgaben der Gemeinde
  en: expenditure, spending, expenses, municipal spending
  es: gastos, gasto, gastos municipales, gastos del ayuntamiento
  fr: dépenses, dépenses communales
  it: spese, spesa, ?uscite, ?uscita
  nl: uitgaven, gemeentelijke uitgaven
  pl: wydatki, wydatki gminy, wydatki miasta, wydatki budżetu
  see: public spending, public budget

municipal property:
  de: Liegenschaften, städtisches Eigentum, städtische Immobilien, städtische Grundstücke, Gemeindeeigentum, Gemeindevermögen, Immobilienbesitz, städtische Gebäude, kommunale Immobilien
  en: municipal property, public property
  es: patrimonio municipal, bienes inmuebles, inmuebles municipales, inventario de bienes, bienes municipales, edificios municipales
  fr: patrimoine immobilier
  it: patrimonio immobiliare, immobili comunali, immobili pubblici, beni immobili, immobili di proprietà, patrimonio comunale, inventario beni
  nl: stadseigendom, eigendommen, gemeentelijk vastgoed, stadspatrimonium, gemeentelijk eigendom, stadsgebouwen, gemeentelijke eigendommen
  pl: mienie komunalne, nieruchomości gminne, majątek gminy, majątek miasta, mienie, nieruchomości miejskie, grunty gminne
  see: real estate, public building

local tax:
  de: Gemeindesteuer, Kommunalsteuer, kommunale Steuern, Kommunalabgaben
  en: local tax, municipal tax
  es: impuestos municipales, impuestos locales, tributos locales, tasas municipales
  fr: impôts locaux, fiscalité locale
  it: tributi, tributi locali, imposte comunali, tasse comunali
  nl: stadsbelasting, gemeentebelasting, lokale belastingen
  pl: podatki lokalne, opłaty lokalne
  see: property tax, tax

waste charge:
  de: Müllgebühr, Abfallgebühr
  en: waste charge
  es: tasa de basuras
  fr: taxe d'enlèvement des ordures
  it: TARI, tassa rifiuti
  nl: afvalstoffenheffing
  pl: opłata za śmieci, opłata śmieciowa
  see: household bills, fee, waste collection

vehicle tax:
  de: Kfz-Steuer, Kraftfahrzeugsteuer
  en: vehicle tax
  es: impuesto de circulación, IVTM, impuesto de vehículos
  fr: taxe sur les véhicules
  it: bollo auto, tassa automobilistica, tasse automobilistiche, tassa auto
  nl: verkeersbelasting, wegenbelasting, motorrijtuigenbelasting
  pl: podatek od środków transportowych, podatek od samochodów
  see: excise duty, tax

final accounts:
  de: Haushaltsrechnung, Rechnungsabschluss, Jahresrechnung, Haushaltsvollzug
  en: final accounts, budget outturn
  es: liquidación del presupuesto, ejecución presupuestaria, cuenta general, gastos liquidados, ingresos liquidados
  fr: compte administratif, exécution budgétaire
  it: rendiconto, consuntivo, bilancio consuntivo
  nl: begrotingsrekening, jaarrekening
  pl: wykonanie budżetu, sprawozdanie budżetowe
  see: public budget, annual accounts

balance sheet:
  de: Bilanz, Vermögensrechnung
  en: balance sheet
  es: balance de situación
  fr: bilan comptable
  it: stato patrimoniale, bilancio di esercizio
  nl: ?balans
  pl: bilans
  see: annual accounts

payment times:
  de: Zahlungsdauer, Zahlungsfristen, Zahlungsmoral
  en: payment times
  es: periodo medio de pago, PMP, morosidad, plazo de pago proveedores
  fr: délai de paiement
  it: tempestività dei pagamenti, tempi di pagamento, indicatore di tempestività, tempestività pagamenti, tempi medi di pagamento
  nl: betaaltermijn
  pl: terminy płatności, terminowość płatności
  see: late payment

grant recipient:
  de: Begünstigte, Zuwendungsempfänger, Fördermittelempfänger, Subventionsempfänger, Fördermittel Empfänger
  en: grant recipient, beneficiary
  es: beneficiario
  fr: bénéficiaire
  it: beneficiari, beneficiario
  nl: begunstigde, subsidieontvanger
  pl: beneficjent, beneficjenci
  see: subsidy

recovery and resilience plan:
  de: Aufbauplan, Wiederaufbaufonds
  en: recovery and resilience plan
  es: fondos Next Generation, plan de recuperación, fondos de recuperación, Next Generation, NextGenerationEU
  fr: plan de relance
  it: PNRR, piano di ripresa e resilienza
  nl: relanceplan, herstelplan
  pl: KPO, krajowy plan odbudowy
  see: EU funds

European Social Fund:
  de: Europäischer Sozialfonds, ESF
  en: European Social Fund
  es: Fondo Social Europeo, ?FSE
  fr: Fonds social européen, ?FSE
  it: Fondo sociale europeo, ?FSE
  nl: Europees Sociaal Fonds, ESF
  pl: Europejski Fundusz Społeczny, EFS
  see: EU funds

minor contract:
  de: Direktvergabe, freihändige Vergabe, Kleinaufträge
  en: minor contract, direct award
  es: contratos menores, adjudicación directa
  fr: marché de gré à gré
  it: affidamento diretto, affidamenti diretti, affidamenti in economia, cottimo fiduciario, sotto soglia
  nl: onderhandse gunning
  pl: zamówienie z wolnej ręki, zapytania ofertowe
  see: contract award

framework agreement:
  de: Rahmenvertrag, Rahmenvereinbarung
  en: framework agreement
  es: acuerdo marco
  fr: accord-cadre
  it: accordo quadro
  nl: raamovereenkomst, raamcontract
  pl: umowa ramowa
  see: contract, public procurement

public works:
  de: öffentliche Bauvorhaben, öffentliche Bauarbeiten
  en: public works
  es: obras públicas, obra pública, obras municipales
  fr: travaux publics
  it: lavori pubblici, opere pubbliche, programma triennale lavori
  nl: openbare werken
  pl: roboty publiczne, inwestycje publiczne, inwestycje miejskie
  see: civil engineering, public procurement

public concession:
  de: Konzession
  en: public concession
  es: concesión administrativa, concesiones
  fr: délégation de service public
  it: concessioni
  nl: concessie
  pl: koncesja
  see: public-private partnership, contract

property auction:
  de: Zwangsversteigerung, Immobilienversteigerung, Grundstücksverkauf
  en: property auction, sale of public property
  es: subasta de inmuebles, enajenación
  fr: vente aux enchères immobilière
  it: aste di vendita, aste immobiliari, alienazioni
  nl: openbare verkoop
  pl: licytacja nieruchomości, sprzedaż nieruchomości gminnych, przetargi na nieruchomości
  see: auction, municipal property

price list:
  de: Preisliste, Preisverzeichnis, Baupreisliste
  en: price list
  es: lista de precios, base de precios
  fr: bordereau de prix
  it: prezzario, elenco prezzi, listino, prezziario
  nl: prijslijst
  pl: cennik, cennik robót budowlanych
  see: price

wholesale price:
  de: Großhandelspreis
  en: wholesale price
  es: precios mayoristas, precios al por mayor
  fr: prix de gros
  it: prezzi all'ingrosso
  nl: groothandelsprijs
  pl: ceny hurtowe
  see: price, wholesale
