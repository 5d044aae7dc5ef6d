# Taxes, public money and contracts: narrow subjects of open data portals.
# See ../../compile.c.

dog tax:
  de: Hundesteuer
  en: dog tax
  es: tasa por perros
  fr: taxe sur les chiens
  it: tassa sui cani
  nl: hondenbelasting
  pl: opłata od posiadania psów
  see: dog
  broader: local tax

business tax:
  de: Gewerbesteuer
  en: business tax, trade tax
  es: impuesto de actividades económicas, IAE
  fr: taxe professionnelle, CFE, cotisation foncière des entreprises
  it: imposta sulle attività produttive, IRAP
  nl: bedrijfsbelasting
  pl: podatek od działalności gospodarczej
  broader: tax

property transfer tax:
  de: Grunderwerbsteuer
  en: property transfer tax
  es: impuesto de transmisiones patrimoniales, ITP
  fr: droits de mutation
  it: imposta di registro
  nl: overdrachtsbelasting, registratiebelasting, verkooprecht
  pl: podatek od czynności cywilnoprawnych
  pt: IMT
  see: property tax
  broader: tax

stamp duty:
  de: Stempelsteuer
  en: stamp duty
  es: impuesto del timbre
  fr: droit de timbre
  it: imposta di bollo
  mt: taxxa tal-boll, stamp duty
  nl: zegelrecht
  pl: opłata skarbowa
  pt: imposto do selo
  see: property tax
  broader: tax

entertainment tax:
  de: Vergnügungssteuer
  en: entertainment tax
  es: impuesto sobre espectáculos
  fr: taxe sur les spectacles
  it: imposta sugli intrattenimenti
  nl: vermakelijkheidsbelasting
  pl: podatek od rozrywki
  broader: local tax

advertising tax:
  de: Werbeabgabe
  en: advertising tax
  es: impuesto sobre publicidad
  fr: taxe sur la publicité
  it: imposta sulla pubblicità
  nl: reclamebelasting
  pl: opłata reklamowa
  broader: local tax

tax rate:
  da: skatteprocent
  de: Steuersatz, Hebesatz
  en: tax rate
  es: tipo impositivo
  et: maksumäär
  fi: veroprosentti
  fr: taux d'imposition
  hu: adókulcs
  it: aliquota
  nl: belastingtarief, aanslagvoet
  pl: stawka podatku, stawki podatkowe
  sv: skattesats
  see: tax, tax office, tax burden

taxpayer:
  de: Steuerzahler, Steuerpflichtige
  en: taxpayer
  es: contribuyente
  fr: foyers fiscaux, contribuable
  it: contribuente
  nl: belastingbetaler, belastingplichtige
  pl: podatnik, podatnicy
  pt: contribuinte
  sl: davkoplačevalec
  see: tax, tax roll

taxable income:
  de: zu versteuerndes Einkommen
  en: taxable income
  es: renta imponible, base imponible
  fr: revenu imposable
  it: reddito imponibile
  nl: belastbaar inkomen
  pl: dochód do opodatkowania
  broader: income

tax arrears:
  de: Steuerrückstände, Steuerschulden
  en: tax arrears
  es: deuda tributaria, deudas tributarias
  fr: arriérés d'impôts
  it: debiti tributari
  nl: belastingschuld
  pl: zaległości podatkowe
  broader: debt

tax refund:
  de: Steuererstattung
  el: επιστροφή φόρου
  en: tax refund
  es: devolución de impuestos
  et: maksutagastus, maksutagastused
  fi: veronpalautus
  fr: remboursement d'impôt
  ga: aisíocaíocht cánach
  hr: povrat poreza
  it: rimborso fiscale
  lv: nodokļu atmaksa
  mt: refund tat-taxxa
  nl: belastingteruggave
  pl: zwrot podatku
  see: tax return, tax adviser, tax assessment

tax burden:
  de: Steuerlast, Steuerquote
  en: tax burden
  es: presión fiscal
  fr: pression fiscale
  it: pressione fiscale
  nl: belastingdruk
  pl: obciążenia podatkowe
  see: tax rate

budget surplus:
  de: Haushaltsüberschuss
  en: budget surplus
  es: superávit
  fr: excédent budgétaire
  it: avanzo di amministrazione
  nl: begrotingsoverschot
  pl: nadwyżka budżetowa
  see: budget deficit

budget amendment:
  de: Nachtragshaushalt
  en: budget amendment, supplementary budget
  es: modificación presupuestaria, modificaciones de crédito
  fr: budget rectificatif
  it: variazione di bilancio
  nl: begrotingswijziging
  pl: zmiany w budżecie
  broader: public budget

draft budget:
  de: Haushaltsentwurf
  en: draft budget
  es: proyecto de presupuestos
  fr: projet de budget
  it: progetto di bilancio
  nl: ontwerpbegroting
  pl: projekt budżetu
  broader: public budget

capital expenditure:
  de: Investitionsausgaben
  en: capital expenditure
  es: gastos de capital
  fr: dépenses d'investissement
  it: spese in conto capitale
  nl: investeringsuitgaven
  pl: wydatki majątkowe, wydatki inwestycyjne
  see: investment programme
  broader: investment

operating expenditure:
  de: Betriebsausgaben, Betriebskosten
  en: operating expenditure, running costs
  es: gastos corrientes
  fr: dépenses de fonctionnement
  it: spese correnti, spese di funzionamento
  nl: exploitatiekosten
  pl: wydatki bieżące
  see: administrative costs

administrative costs:
  de: Verwaltungskosten
  en: administrative costs
  es: gastos de administración
  fr: frais d'administration
  it: costi amministrativi
  nl: administratiekosten
  pl: koszty administracyjne
  see: operating expenditure
  broader: operating expenditure

multiannual financial plan:
  de: mittelfristige Finanzplanung
  en: multiannual financial plan
  es: presupuesto plurianual
  fr: budget pluriannuel
  it: bilancio pluriennale
  nl: meerjarenbegroting, meerjarenplan
  pl: wieloletnia prognoza finansowa, WPF
  broader: financial planning

fiscal year:
  de: Haushaltsjahr, Geschäftsjahr
  en: fiscal year, financial year
  es: ejercicio presupuestario
  fr: exercice budgétaire
  it: esercizio finanziario
  nl: boekjaar, begrotingsjaar
  pl: rok budżetowy

fiscal equalisation:
  de: Finanzausgleich
  en: fiscal equalisation
  es: nivelación fiscal
  fr: péréquation
  it: perequazione
  nl: financiële verevening
  pl: subwencja wyrównawcza
  sv: skatteutjämning
  see: municipal finances, government transfers

depreciation:
  de: Abschreibung
  en: depreciation
  es: amortización
  fr: amortissement
  it: ammortamento
  nl: afschrijving
  pl: amortyzacja

fixed assets:
  cs: dlouhodobý majetek
  de: Anlagevermögen
  en: fixed assets
  es: inmovilizado
  fr: actifs immobilisés
  hr: osnovna sredstva, dugotrajna imovina
  it: immobilizzazioni
  nl: vaste activa
  pl: środki trwałe
  sk: dlhodobý majetok
  sl: osnovna sredstva
  see: asset management, asset tracking

creditor:
  de: Gläubiger
  en: creditor
  es: acreedor
  fr: créancier
  it: creditore
  nl: schuldeiser
  pl: wierzyciel

shareholder:
  bg: акционер
  cs: akcionář
  de: Aktionär
  en: shareholder
  es: accionista
  fr: actionnaire
  ga: scairshealbhóir, scairshealbhóirí, scairshealbhóra
  hr: dioničar
  it: azionista
  lt: akcininkas
  lv: akcionārs
  mt: azzjonist
  nl: aandeelhouder
  pl: akcjonariusz
  pt: acionista
  ro: acționar
  sk: akcionár
  sl: delničar
  see: share, dividend, securities, beneficial owner
  broader: investor

remittances:
  de: Rücküberweisungen
  en: remittances, remittance
  es: remesas, remesa de dinero
  fr: envois de fonds
  it: rimesse degli immigrati
  nl: geldzendingen
  pl: przekazy emigrantów
  see: bank transfer

banknote:
  de: Banknote, Geldschein
  en: banknote
  es: billete de banco
  fr: billet de banque
  it: banconota, banconote
  nl: bankbiljet
  pl: banknot
  see: cash machine
  broader: cash

disposable income:
  de: verfügbares Einkommen
  en: disposable income
  es: renta disponible
  fr: revenu disponible
  it: reddito disponibile
  nl: besteedbaar inkomen
  pl: dochód rozporządzalny
  broader: income

procurement plan:
  de: Beschaffungsplan
  en: procurement plan
  es: plan de contratación
  fr: programmation des achats
  it: programma degli acquisti
  nl: inkoopplan
  pl: plan zamówień, plan postępowań
  broader: public procurement

contracting authority:
  de: Vergabestelle, öffentlicher Auftraggeber
  en: contracting authority
  es: órgano de contratación
  et: hankija
  fr: pouvoir adjudicateur
  it: stazione appaltante
  nl: aanbestedende dienst
  pl: zamawiający
  sk: obstarávateľ
  see: public procurement

contract register:
  bg: регистър на договорите
  de: Vertragsregister
  en: contract register
  es: registro de contratos
  et: lepingute register
  fr: registre des contrats
  it: registro dei contratti
  nl: contractenregister
  pl: rejestr umów, wykaz umów
  see: contract management, public procurement
  broader: public register

privatisation:
  de: Privatisierung
  en: privatisation
  es: privatización
  fr: privatisation
  it: privatizzazione
  nl: privatisering
  pl: prywatyzacja

institutional advertising:
  de: Regierungswerbung
  en: institutional advertising
  es: publicidad institucional, campañas institucionales
  fr: publicité institutionnelle
  it: pubblicità istituzionale
  nl: overheidsreclame
  pl: reklama rządowa
  see: advertising spending
  see it: comunicazione istituzionale
  broader: advertising

advertising spending:
  de: Werbeausgaben
  en: advertising spending
  es: gasto en publicidad
  fr: dépenses publicitaires
  it: spese pubblicitarie
  nl: reclame-uitgaven
  pl: wydatki na promocję
  see: institutional advertising

withholding tax:
  de: Quellensteuer
  en: withholding tax
  es: retención fiscal
  fr: retenue à la source, prélèvement à la source
  it: ritenuta d'acconto
  nl: bronbelasting
  pl: podatek u źródła
  pt: retenção na fonte
  sv: källskatt
  see: income tax, corporation tax, wage tax, tax bracket
  broader: tax

capital gains tax:
  de: Kapitalertragsteuer
  en: capital gains tax
  es: impuesto sobre plusvalías
  fi: pääomatulovero
  fr: impôt sur les plus-values
  it: imposta sulle plusvalenze
  nl: meerwaardebelasting
  pl: podatek od zysków kapitałowych
  broader: tax

church tax:
  de: Kirchensteuer
  en: church tax
  es: impuesto eclesiástico
  fr: impôt ecclésiastique
  it: imposta ecclesiastica
  nl: kerkbelasting
  pl: podatek kościelny
  broader: tax

tax inspection:
  de: Steuerprüfung
  en: tax inspection, tax audit
  es: inspección tributaria
  fr: contrôle fiscal
  it: accertamento fiscale, accertamenti tributari
  nl: belastingcontrole
  pl: kontrola podatkowa, kontrole skarbowe

budget item:
  de: Haushaltsstelle, Haushaltsposten
  en: budget item, budget line
  es: partida presupuestaria
  fr: ligne budgétaire
  it: capitolo di bilancio
  nl: begrotingspost
  pl: pozycja budżetowa
  see: budget estimate, functional classification, economic classification

chart of accounts:
  de: Kontenplan
  en: chart of accounts
  es: plan contable
  fr: plan comptable
  it: piano dei conti
  nl: rekeningschema
  pl: plan kont

cost centre:
  de: Kostenstelle
  en: cost centre
  es: centro de coste
  fr: centre de coûts
  it: centro di costo
  nl: kostenplaats
  pl: centrum kosztów

debt service:
  de: Schuldendienst
  en: debt service
  es: servicio de la deuda
  fr: service de la dette
  it: servizio del debito
  nl: schuldendienst
  pl: obsługa długu
  see: public debt

entertainment expenses:
  de: Repräsentationskosten
  en: entertainment expenses
  es: gastos de representación, gastos de protocolo, gastos protocolarios
  fr: frais de représentation
  it: spese di rappresentanza
  nl: representatiekosten
  pl: wydatki reprezentacyjne

co-financing:
  de: Kofinanzierung
  en: co-financing
  es: cofinanciación
  fr: cofinancement
  it: cofinanziamento
  nl: cofinanciering
  pl: współfinansowanie

negotiated procedure:
  de: Verhandlungsverfahren
  en: negotiated procedure
  es: procedimiento negociado
  fr: procédure négociée
  it: procedura negoziata
  nl: onderhandelingsprocedure
  pl: negocjacje z ogłoszeniem
  broader: public procurement

contract amendment:
  de: Vertragsänderung
  en: contract amendment
  es: modificación de contrato, modificados
  fr: avenant au contrat
  it: modifica contrattuale, varianti in corso d'opera
  nl: contractwijziging
  pl: aneks do umowy
  see: contract renewal
  see es: prórrogas de contratos

contract value:
  de: Auftragswert
  en: contract value
  es: importe del contrato
  fr: montant du marché
  it: importo del contratto
  nl: opdrachtwaarde
  pl: wartość zamówienia
  see: contract award
