# Work and occupations: narrow subjects of open data portals.
# See ../../compile.c.

workplace:
  de: Arbeitsort, Arbeitsstätte
  en: workplace, place of work
  es: lugar de trabajo
  fr: lieu de travail
  it: luogo di lavoro
  nl: werkplek
  pl: miejsce wykonywania pracy

long-term unemployed:
  de: Langzeitarbeitslose, Langzeitarbeitslosigkeit
  en: long-term unemployed
  es: parados de larga duración
  fr: chômeurs de longue durée
  it: disoccupati di lunga durata
  nl: langdurig werklozen
  pl: długotrwale bezrobotni
  broader: unemployment

economically inactive:
  de: Nichterwerbspersonen
  en: economically inactive
  es: población inactiva
  fr: population inactive
  it: popolazione inattiva
  nl: niet-beroepsbevolking, inactieven
  pl: bierni zawodowo
  see: labour force

activity rate:
  de: Erwerbsquote
  en: activity rate
  es: tasa de actividad
  fr: taux d'activité
  it: tasso di attività
  nl: activiteitsgraad
  pl: współczynnik aktywności zawodowej
  see: labour force, employment rate

underemployment:
  de: Unterbeschäftigung
  en: underemployment
  es: subempleo
  fr: sous-emploi
  it: sottoccupazione
  nl: ondertewerkstelling
  pl: niepełne zatrudnienie

permanent contract:
  de: unbefristeter Vertrag, Festanstellung
  en: permanent contract
  es: contrato indefinido
  fr: contrat à durée indéterminée, CDI
  it: contratto a tempo indeterminato, tempo indeterminato
  nl: vast contract
  pl: umowa na czas nieokreślony
  broader: employment contract

shift work:
  de: Schichtarbeit
  el: βάρδιες
  en: shift work, ?shifts
  es: trabajo a turnos, ?turnos, turnos de trabajo
  fr: travail posté
  hr: smjene
  it: lavoro a turni, ?turni
  lt: pamainos
  nl: ploegenarbeid, ploegendienst
  pl: praca zmianowa
  pt: ?turnos
  see: workforce scheduling, night work
  broader: working time

annual leave:
  de: Jahresurlaub, Urlaubstage
  en: annual leave, paid leave
  es: vacaciones pagadas
  fr: congés payés
  it: ferie retribuite
  lv: atvaļinājums
  nl: vakantiedagen
  pl: urlop wypoczynkowy
  see pl: urlopy

length of service:
  de: Dienstalter, Betriebszugehörigkeit
  en: length of service
  es: antigüedad laboral
  fr: ancienneté professionnelle
  it: anzianità di servizio
  nl: anciënniteit
  pl: staż pracy

staff turnover:
  de: Personalfluktuation
  en: staff turnover
  es: rotación de personal
  fr: rotation du personnel
  it: turnover del personale
  nl: personeelsverloop
  pl: rotacja pracowników
  see: staff

full-time equivalent:
  de: Vollzeitäquivalent, VZÄ
  en: full-time equivalent, FTE
  es: equivalente a jornada completa
  fr: équivalent temps plein, ETP
  it: equivalente a tempo pieno
  nl: voltijdequivalent, VTE, fte
  pl: ekwiwalent pełnego czasu pracy
  see: staff

staffing plan:
  de: Stellenplan
  en: staffing plan
  es: relación de puestos de trabajo, RPT
  fr: tableau des effectifs
  it: dotazione organica, pianta organica, fabbisogno del personale
  nl: personeelsformatie, personeelskader, formatieplaatsen
  pl: plan etatów, etaty, etaty w urzędzie
  see: staff

pay scale:
  de: Gehaltstabelle
  en: pay scale
  es: tabla salarial, tablas salariales
  fr: grille salariale, grille indiciaire
  it: tabella stipendiale, stipendi tabellari
  nl: salarisschaal, weddeschaal
  pl: tabela wynagrodzeń
  see: pay grade
  broader: salary

severance pay:
  de: Abfindung
  en: severance pay
  es: indemnización por despido, finiquito
  fr: indemnité de licenciement
  it: trattamento di fine rapporto
  nl: ontslagvergoeding
  pl: odprawa pracownicza, odprawy pracownicze, ?odprawy

meal voucher:
  de: Essensgutschein
  en: meal voucher
  es: vale de comida
  fr: titre-restaurant
  it: buoni pasto
  nl: maaltijdcheque
  pl: bon żywieniowy

occupational disease:
  de: Berufskrankheit
  en: occupational disease
  es: enfermedad profesional
  fr: maladie professionnelle
  it: malattia professionale
  nl: beroepsziekte
  pl: choroba zawodowa
  broader: disease

labour inspection:
  de: Arbeitsinspektion, Gewerbeaufsicht
  en: labour inspection
  es: inspección de trabajo
  fr: inspection du travail
  it: ispettorato del lavoro
  nl: arbeidsinspectie
  pl: inspekcja pracy
  see: occupational health
  broader: inspection

cross-border worker:
  de: Grenzgänger, Grenzpendler
  en: cross-border worker
  es: trabajador transfronterizo
  fr: travailleur frontalier
  it: frontalieri, frontaliero
  nl: grensarbeider
  pl: pracownik przygraniczny
  see: border region
  broader: commuting

foreign worker:
  de: ausländische Arbeitnehmer
  en: foreign worker
  es: trabajadores extranjeros
  fr: travailleurs étrangers
  it: lavoratori stranieri
  nl: arbeidsmigrant
  pl: pracownicy zagraniczni
  see: labour migration

domestic worker:
  de: Hausangestellte, Haushaltshilfe
  en: domestic worker
  es: empleada de hogar
  fr: employé de maison
  it: lavoratori domestici, colf
  nl: huishoudhulp
  pl: pomoc domowa
  see: cleaning service, service voucher

retraining:
  bg: преквалификация
  cs: rekvalifikace
  da: omskoling
  de: Umschulung
  en: retraining
  es: recualificación, reciclaje profesional
  fr: reconversion professionnelle, reconversion
  hr: prekvalifikacija
  hu: átképzés
  it: riqualificazione professionale
  nl: omscholing
  pl: przekwalifikowanie
  ro: reconversie profesională
  sk: rekvalifikácia, rekvalifikácií
  see: adult education, evening school, university of the third age, adult education centre
  broader: vocational training

work-life balance:
  de: Vereinbarkeit von Familie und Beruf
  en: work-life balance
  es: conciliación laboral
  fr: équilibre travail-famille
  it: conciliazione vita-lavoro
  nl: werk-privébalans
  pl: równowaga praca-życie

liberal professions:
  de: freie Berufe
  en: liberal professions
  es: profesiones liberales
  fr: professions libérales
  it: libere professioni
  nl: vrije beroepen
  pl: wolne zawody

bricklayer:
  bg: зидар
  cs: zedník
  da: murer
  de: Maurer
  en: bricklayer
  es: albañil
  fr: maçon
  hr: zidar
  hu: kőműves
  it: muratore
  nl: metselaar
  pl: murarz
  ro: zidar
  sk: murár
  sl: zidar
  sv: murare
  see: craftsman, plumber, electrician, carpenter, joiner, house painter, handicrafts
  broader: craftsman

locksmith:
  bg: шлосер
  cs: zámečník
  de: Schlüsseldienst, Schlosser
  en: locksmith
  es: cerrajero
  fr: serrurier
  hr: bravar
  hu: lakatos
  it: fabbro
  nl: slotenmaker
  pl: ślusarz
  pt: serralheiro
  ro: lăcătuș
  sk: zámočník
  sl: ključavničar
  see: metalworking, welding, welder, blacksmith, foundry, metallurgy
  broader: craftsman

waiter:
  de: Kellner
  en: waiter, waitress
  es: camarero
  fr: serveur de restaurant
  it: cameriere di sala
  nl: kelner
  pl: kelner
  broader: profession

dressmaker:
  de: Schneiderei
  en: dressmaker, seamstress
  es: sastre
  fr: couturière
  it: sartoria
  lt: siuvėja
  lv: šuvējs
  mt: ħajjata
  nl: kleermaker
  pl: krawiec, krawcowa
  see: textile, textile industry, wool
  broader: craftsman

shoemaker:
  de: Schuhmacher
  en: shoemaker, cobbler
  es: zapatero
  fr: cordonnier
  it: calzolaio
  nl: schoenmaker
  pl: szewc
  broader: craftsman

watchmaker:
  de: Uhrmacher
  en: watchmaker
  es: relojero
  fr: horloger
  it: orologiaio
  nl: horlogemaker
  pl: zegarmistrz
  broader: craftsman

postman:
  bg: пощальон
  cs: pošťák
  da: postbud
  de: Briefträger
  en: postman
  es: repartidor de correos
  fr: facteur postal
  hr: poštar
  it: portalettere
  nl: postbode
  pl: listonosz
  sk: poštár
  sl: poštar
  see: postal service, post office, postage stamp, letter box

cashier:
  de: Kassierer
  en: cashier
  es: cajera de supermercado
  fr: caissier
  it: addetto alla cassa
  nl: kassamedewerker
  pl: kasjer
  broader: profession

shop assistant:
  bg: продавач
  de: Verkaufspersonal, Verkäuferinnen
  en: shop assistant
  es: dependiente de comercio
  et: müüja
  fr: vendeur en magasin
  hr: prodavač
  it: addetto alle vendite
  nl: winkelbediende
  pl: ekspedient
  sl: prodajalec
  see: sales, sales representative, turnover

blue-collar worker:
  de: Arbeiterschaft
  en: blue-collar worker, manual worker
  es: obreros
  fr: travailleur manuel
  it: lavoratori manuali
  nl: handarbeider
  pl: robotnicy
  broader: employee

skilled worker:
  de: Facharbeiter, Fachkräfte
  en: skilled worker
  es: trabajador cualificado
  fr: ouvrier qualifié
  hu: szakmunkás
  it: operaio specializzato
  nl: geschoolde arbeider
  pl: pracownik wykwalifikowany

low pay:
  de: Niedriglohn, Geringverdiener
  en: low pay, low wage
  es: salarios bajos
  fr: bas salaires
  it: bassi salari
  nl: laag loon
  pl: niskie płace
  broader: salary

hourly wage:
  da: timeløn
  de: Stundenlohn
  en: hourly wage
  es: salario por hora
  fi: tuntipalkka
  fr: salaire horaire
  hu: órabér
  it: retribuzione oraria, paga oraria
  lt: valandinis atlygis
  nl: uurloon
  pl: płaca godzinowa
  sv: timlön
  see: hourly rate, day rate, professional fee
  broader: salary

gross pay:
  de: Bruttolohn, Bruttoverdienst
  en: gross pay, gross salary
  es: salario bruto
  fr: salaire brut
  it: retribuzione lorda
  nl: brutoloon
  pl: wynagrodzenie brutto
  broader: salary

net pay:
  de: Nettolohn
  en: net pay, net salary
  es: salario neto
  fr: salaire net
  it: retribuzione netta
  nl: nettoloon
  pl: wynagrodzenie netto
  broader: salary

performance bonus:
  de: Leistungsprämie
  en: performance bonus
  es: complemento de productividad
  fr: prime de performance
  it: premio di risultato, ammontare dei premi, ammontare complessivo dei premi, premialità, retribuzione di risultato
  nl: prestatiebonus
  pl: premia uznaniowa, premie pracowników, nagrody dla pracowników

working conditions:
  de: Arbeitsbedingungen
  en: working conditions
  es: condiciones de trabajo
  fr: conditions de travail
  it: condizioni di lavoro
  mt: kundizzjonijiet tax-xogħol
  nl: arbeidsomstandigheden
  pl: warunki pracy
  see: occupational health

job satisfaction:
  de: Arbeitszufriedenheit
  en: job satisfaction
  es: satisfacción laboral
  fr: satisfaction au travail
  it: soddisfazione lavorativa
  nl: werktevredenheid
  pl: satysfakcja z pracy

professional experience:
  de: Berufserfahrung
  en: professional experience
  es: experiencia laboral
  fr: expérience professionnelle
  it: esperienza lavorativa
  nl: werkervaring
  pl: doświadczenie zawodowe

second job:
  de: Nebenjob, Nebentätigkeit
  en: second job, side job
  es: pluriempleo
  fr: cumul d'emplois
  it: doppio lavoro
  nl: bijbaan
  pl: praca dodatkowa
  see: outside activities

mass redundancy:
  de: Massenentlassung
  en: mass redundancy, collective redundancies
  es: despido colectivo, ERE
  fr: licenciement collectif
  it: licenziamento collettivo
  nl: collectief ontslag
  pl: zwolnienia grupowe
  see: dismissal
  broader: dismissal

wage subsidy:
  de: Lohnkostenzuschuss
  en: wage subsidy
  es: subvención salarial
  fr: aide à l'embauche
  it: incentivi all'assunzione
  nl: loonkostensubsidie
  pl: dofinansowanie wynagrodzeń
  broader: subsidy

job fair:
  de: Jobmesse
  en: job fair
  es: feria de empleo
  fr: salon de l'emploi
  it: fiera del lavoro
  nl: banenmarkt, jobbeurs
  pl: targi pracy
  broader: trade fair

child labour:
  de: Kinderarbeit
  en: child labour
  es: trabajo infantil
  fr: travail des enfants
  it: lavoro minorile
  nl: kinderarbeid
  pl: praca dzieci

housework:
  de: Hausarbeit
  en: housework
  es: tareas domésticas
  fr: tâches ménagères
  it: lavori domestici
  nl: huishoudelijk werk
  pl: prace domowe
  see: unpaid work
  broader: unpaid work

unpaid work:
  de: unbezahlte Arbeit
  en: unpaid work
  es: trabajo no remunerado
  fr: travail non rémunéré
  it: lavoro non retribuito
  nl: onbetaald werk
  pl: praca nieodpłatna
  see: housework

housewife:
  de: Hausfrau
  en: housewife
  es: ama de casa
  fr: femme au foyer
  it: casalinga
  nl: huisvrouw
  pl: gospodyni domowa

security guard:
  de: Wachmann, Wachdienst
  en: security guard, watchman, ?guards
  es: vigilante de seguridad
  fr: agent de sécurité
  hu: őr
  it: guardia giurata
  nl: bewakingsagent
  pl: ochroniarz
  see: building security, security service
  broader: security service

professional association:
  de: Berufsverband, Berufskammer
  en: professional association, professional body
  es: colegio profesional
  fr: ordre professionnel
  it: ordine professionale
  nl: beroepsvereniging
  pl: samorząd zawodowy
  see it: albo professionale
