# People, welfare, health and education: everyday words. See ../../../compile.c.

boys:
  bg: момчета
  cs: chlapci, kluk, kluci
  da: drenge
  de: Jungen, Buben
  el: αγόρια
  en: boys, boy
  es: chicos
  et: poisid
  fi: pojat, poika
  fr: garçons
  ga: buachaillí, buachaill
  hr: dječaci, dečko
  hu: fiúk, fiú
  it: ragazzi maschi, ragazzi, ragazzo
  lt: berniukai
  lv: zēni
  nl: jongens, jongen
  pl: chłopcy, chłopiec, chłopak
  pt: rapazes
  ro: băieți, băiat
  sk: chlapci, chlapec
  sl: fantje, fant
  sv: pojkar, killar
  see: child, men
  broader: child

girls:
  bg: момичета
  cs: dívky, holka, holek
  da: piger
  de: Mädchen
  el: κορίτσια
  en: girls, girl
  es: niñas, chicas
  et: tüdrukud
  fi: tytöt
  fr: ?filles
  ga: cailíní, cailín
  hr: djevojčice, djevojka, cura, djevojaka
  hu: lányok
  it: bambine, ragazze, ragazza
  lt: mergaitės, mergina, mergaičių
  lv: meitenes
  mt: tfajliet
  nl: meisjes, meisje
  pl: dziewczęta, dziewczynki, dziewcząt, dziewczyna
  pt: raparigas, moças
  ro: fete, fată
  sk: dievčatá, dievča
  sl: dekleta, dekle, punca
  sv: flickor, tjejer
  see: child, women
  broader: child

newborn:
  bg: новородени
  cs: novorozenec, novorozenci
  da: nyfødte
  de: Neugeborene
  en: newborn, neonatal, newborns
  es: recién nacido, neonatal
  fi: vastasyntynyt
  fr: nouveau-né, néonatal
  hr: novorođenče
  hu: újszülött
  it: neonati, nuovi nati, neonatale
  lt: naujagimiai
  lv: jaundzimušie
  nl: pasgeborenen
  pl: noworodek, noworodki
  ro: nou-născuți
  sk: novorodenec, novorodenci
  sl: novorojenček, novorojenčka
  sv: nyfödda
  see: birth, date of birth, fertility, birth weight
  broader: baby

toddler:
  da: småbørn
  de: Kleinkind, Kleinkinder
  en: toddler
  es: niños pequeños
  fi: taapero
  fr: tout-petits
  it: bambini piccoli
  nl: peuter, jonge kinderen
  pl: małe dzieci
  sl: malček, malčka
  sv: småbarn
  see: child, early childhood, baby, minors
  broader: child

early childhood:
  de: frühe Kindheit
  en: early childhood
  es: primera infancia
  fr: petite enfance
  it: prima infanzia
  nl: vroege kindertijd
  pl: wczesne dzieciństwo
  see: toddler

minors:
  de: Minderjährige, minderjährig
  el: ανήλικος
  en: minors, underage
  es: menores de edad, ?menores, menor de edad
  fr: ?mineurs
  it: minorenni, minori
  nl: minderjarigen
  pl: nieletni, małoletni, niepełnoletni
  pt: menores
  ro: minori
  see: child, baby, toddler

mother:
  bg: майка
  cs: matka, matek
  da: mor
  de: Mutter, Mütter
  en: mother, mum, maternal
  es: madre, materno
  fi: äiti, äidin
  fr: mère, maman
  hr: mama
  hu: anya
  it: madre, madri, mamma
  mt: omm
  nl: moeder
  pl: matka, matek
  pt: mãe
  ro: mamă
  sk: matka, matiek
  sl: mama
  sv: mamma
  see: family, parents, father, single parent, large family
  broader: parents

father:
  bg: баща
  cs: otec
  de: Vater, Väter
  en: father, dad, paternal
  es: ?padre, paterno
  fi: isä
  fr: père
  hr: tata
  hu: apa
  it: padre, papà
  mt: missier
  nl: vader
  pl: ojciec, ojcowie, ojców
  pt: pai
  ro: tată
  sk: otec
  sl: oče
  see: family, parents, mother, single parent, large family
  broader: parents

couple:
  de: Paare, ?Paar
  en: couple, couples
  es: pareja
  fr: couple
  it: coppia, coppie
  nl: ?koppels, ?paren
  pl: ?pary
  see: spouse

twins:
  de: Zwillinge
  en: twins, twin births
  es: gemelos, mellizos
  fr: jumeaux
  it: gemelli
  nl: tweeling
  pl: bliźnięta, bliźniaki
  see: multiple birth
  broader: multiple birth

married:
  de: verheiratet, Verheiratete
  en: married
  es: casado, casados
  fr: marié
  it: coniugati, sposati
  nl: gehuwd, gehuwden, getrouwd
  pl: żonaci, zamężne
  see: marital status, marriage
  broader: marital status

divorced:
  da: ?skilt
  de: geschieden, Geschiedene
  en: divorced
  es: divorciado, divorciados, divorciadas
  fi: eronnut
  fr: personnes divorcées
  ga: colscartha
  hu: elvált
  it: divorziati
  nl: ?gescheiden, gescheiden personen
  pl: rozwiedzeni, rozwiedziony, rozwodnicy
  pt: divorciados
  sv: skild
  see: divorce, marital status, marriage, spouse
  broader: marital status

civil wedding:
  de: standesamtliche Trauung, Ziviltrauung
  en: civil wedding, civil marriage
  es: matrimonio civil, boda civil
  it: rito civile
  nl: burgerlijk huwelijk
  pl: ślub cywilny
  see: marriage, wedding, church wedding
  broader: wedding
  see it: matrimoni per rito

church wedding:
  de: kirchliche Trauung
  en: church wedding, religious marriage
  es: matrimonio religioso, boda religiosa
  fr: mariage religieux
  it: matrimonio religioso, rito religioso
  nl: kerkelijk huwelijk
  pl: ślub kościelny, małżeństwa wyznaniowe
  see: marriage, civil wedding
  broader: wedding

wedding venue:
  bg: ритуална зала
  cs: oddací místo
  de: Trauort, Trauzimmer, Trausaal
  en: wedding venue, wedding location
  es: sala de bodas
  fi: hääpaikka
  fr: salle des mariages, salle de mariage
  hu: esküvői helyszín
  it: sala matrimoni
  nl: trouwlocatie, trouwzaal
  pl: sala ślubów, sala weselna
  ro: sală de nunți
  sk: sobášna sieň
  sv: bröllopslokal
  see: wedding

mixed marriage:
  de: binationale Ehe
  en: mixed marriage, intermarriage
  es: matrimonio mixto
  fr: mariage mixte
  it: matrimoni misti
  nl: gemengd huwelijk
  pl: małżeństwa mieszane
  see: marriage
  broader: marriage

marriage banns:
  de: Ehe-Aufgebot
  en: marriage banns, banns
  es: edicto matrimonial
  fr: publication des bans
  it: pubblicazioni di matrimonio
  nl: ondertrouw, huwelijksaangifte
  pl: zapowiedzi ślubne
  see: marriage certificate

age at marriage:
  de: Heiratsalter
  en: age at marriage, marriage age
  es: edad al matrimonio
  fr: âge au mariage
  it: età degli sposi, età al matrimonio
  nl: huwelijksleeftijd
  pl: wiek nowożeńców
  see: marriage rate

length of marriage:
  de: Ehedauer
  en: length of marriage, duration of marriage
  es: duración del matrimonio
  fr: durée du mariage
  it: durata del matrimonio
  nl: huwelijksduur
  pl: okres trwania małżeństwa

newlyweds:
  de: Eheschließende, Brautpaar
  en: newlyweds, bride and groom
  es: contrayentes
  fr: jeunes mariés
  it: sposi
  nl: huwenden, bruidspaar
  pl: nowożeńcy
  see: marriage

marriage rate:
  de: Heiratsziffer
  en: marriage rate, nuptiality
  es: nupcialidad
  fr: nuptialité
  it: nuzialità
  nl: huwelijkscijfer
  pl: współczynnik małżeństw
  see: marriage, age at marriage
  broader: marriage

births outside marriage:
  de: nichteheliche Geburten
  en: births outside marriage
  es: nacimientos fuera del matrimonio
  fr: naissances hors mariage
  it: nati fuori dal matrimonio
  nl: buitenechtelijke geboorten
  pl: urodzenia pozamałżeńskie
  see: birth

death certificate:
  da: dødsattest
  de: Sterbeurkunde, Totenschein
  en: death certificate, death record
  es: certificado de defunción
  fr: acte de décès, certificat de décès
  it: certificato di morte, atti di morte
  nl: overlijdensakte
  pl: akt zgonu
  pt: certidão de óbito
  ro: certificat de deces, certificat constatator al decesului
  sv: dödsbevis
  see: civil registry, cause of death, death
  broader: official certificate

marriage certificate:
  cs: oddací list
  de: Heiratsurkunde, Eheurkunde
  en: marriage certificate, marriage record
  es: certificado de matrimonio
  fr: acte de mariage
  it: certificato di matrimonio, atti di matrimonio
  nl: trouwakte, huwelijksakte
  pl: akt małżeństwa
  pt: certidão de casamento
  ro: certificat de căsătorie
  sk: sobášny list
  see: civil registry, marriage, population register, residence registration, birth certificate, residence certificate, marriage banns
  broader: official certificate

residence certificate:
  da: bopælsattest
  de: Meldebescheinigung, Meldebestätigung
  en: residence certificate, proof of residence
  es: certificado de empadronamiento, volante de empadronamiento
  fr: certificat de résidence
  it: certificato di residenza
  nl: attest van woonst, uittreksel BRP
  pl: zaświadczenie o zameldowaniu
  see: civil registry, population register, residence registration, birth certificate, marriage certificate
  see it: certificati anagrafici
  broader: official certificate

deregistration of residence:
  de: Wohnsitzabmeldung
  en: deregistration of residence
  es: bajas padronales, bajas padrón
  fr: radiation du registre
  it: cancellazioni anagrafiche, cancellati dall'anagrafe
  nl: ambtshalve schrapping
  pl: wymeldowania
  see: emigration, change of residence

moving house:
  bg: премествам се
  cs: stěhovat
  da: flytning, flytte
  de: Umzug, Umzüge, ?umziehen
  en: moving house, house moves, residential mobility, house move
  es: movilidad residencial, mudarse
  et: kolimine, kolima, kolimise
  fi: muutto, muuttaa
  fr: mobilité résidentielle
  ga: aistriú tí
  hr: preseliti
  hu: költözés, költözni
  it: trasferimenti di residenza, cambi di indirizzo, cambi di abitazione
  lt: kraustymasis
  lv: pārvākšanās
  nl: verhuizing, verhuisde personen, adreswijziging
  pl: przeprowadzki, przeprowadzić się
  pt: mudar de casa
  ro: mutare apartament
  sv: flytt
  see: change of residence, residence registration, moving company
  broader: change of residence

dual citizenship:
  de: doppelte Staatsbürgerschaft, Doppelstaatler
  en: dual citizenship, dual nationality
  es: doble nacionalidad
  fr: double nationalité
  hu: kettős állampolgárság
  it: doppia cittadinanza
  nl: dubbele nationaliteit
  pl: podwójne obywatelstwo
  pt: dupla nacionalidade
  ro: dublă cetățenie
  see: citizenship, citizen, naturalisation
  broader: citizenship

EU citizens:
  de: EU-Bürger, Unionsbürger
  en: EU citizens, EU nationals
  es: ciudadanos comunitarios
  fr: ressortissants européens
  it: cittadini comunitari
  nl: EU-burgers
  pl: obywatele UE
  see: foreign population
  broader: foreign population

third-country nationals:
  de: Drittstaatsangehörige
  en: third-country nationals, non-EU citizens
  es: extracomunitarios
  fr: ressortissants de pays tiers
  it: extracomunitari, cittadini non comunitari
  nl: derdelanders
  pl: obywatele państw trzecich
  see: foreign population
  broader: foreign population

asylum application:
  de: Asylantrag, Asylanträge, Asylverfahren
  en: asylum application, asylum claim
  es: solicitud de asilo
  fr: demande d'asile
  it: richieste di asilo
  nl: asielaanvraag, asielaanvragen, asielverzoek
  pl: wniosek o azyl, wnioski o azyl
  see: refugee, international protection, asylum, asylum seeker, refugee shelter
  broader: asylum

international protection:
  de: internationaler Schutz
  en: international protection
  es: protección internacional
  fr: protection internationale
  it: protezione internazionale
  nl: internationale bescherming
  pl: ochrona międzynarodowa
  see: asylum application
  broader: asylum

temporary protection:
  de: vorübergehender Schutz
  en: temporary protection
  es: protección temporal
  fr: protection temporaire
  it: protezione temporanea
  nl: tijdelijke bescherming
  pl: ochrona czasowa
  see: refugee

irregular migration:
  de: irreguläre Migration, illegale Einwanderung
  en: irregular migration, undocumented migrants, illegal immigration
  es: inmigración irregular
  fr: immigration irrégulière, sans-papiers
  it: immigrazione irregolare
  mt: migranti irregolari
  nl: ongedocumenteerden, illegale migratie
  pl: nielegalna migracja
  see: deportation
  broader: migration

permanent residence:
  bg: постоянно пребиваване
  de: Daueraufenthalt, Niederlassungserlaubnis
  en: permanent residence, long-term residents
  es: residencia permanente
  fr: séjour permanent
  hr: stalni boravak
  it: soggiornanti di lungo periodo
  nl: duurzaam verblijf
  pl: pobyt stały
  sk: trvalý pobyt cudzincov
  see: residence permit, visa, work permit
  broader: residence permit

temporary residence:
  de: befristeter Aufenthalt
  en: temporary residence, temporary stay
  es: residencia temporal
  fr: séjour temporaire
  it: soggiorno temporaneo
  nl: tijdelijk verblijf
  pl: pobyt czasowy
  sl: začasno prebivanje
  see: residence permit, visa
  broader: residence permit

ethnic minority:
  de: ethnische Minderheit
  en: ethnic minority
  es: minoría étnica
  fr: minorité ethnique
  it: minoranza etnica
  nl: etnische minderheid
  pl: mniejszości narodowe, mniejszość etniczna
  see: ethnicity, minority, ethnic group
  broader: minority

ethnicity:
  de: Ethnie
  en: ethnicity
  es: etnia
  fr: ethnie
  it: etnia
  nl: etniciteit
  pl: etniczność
  see: ethnic minority, minority, ethnic group

Roma people:
  bg: роми
  cs: romové
  de: Sinti und Roma
  el: ρομά
  en: Roma people, Romani people
  es: gitanos, población gitana, pueblo gitano
  fi: romanit
  fr: Roms
  hr: romi
  hu: romák
  it: rom e sinti
  nl: Roma en Sinti
  pl: Romowie
  pt: ciganos, comunidade cigana
  ro: romi, rromi
  sk: rómovia
  sl: romi
  see: itinerant communities, minority, ethnic group
  broader: ethnic minority

itinerant communities:
  de: Fahrende
  en: itinerant communities
  es: población itinerante
  fr: gens du voyage
  it: nomadi
  nl: woonwagenbewoners
  pl: społeczności wędrowne
  see: Roma people

age at death:
  de: Sterbealter
  en: age at death
  es: edad al fallecer
  fr: âge au décès
  it: età al decesso
  nl: leeftijd bij overlijden
  pl: wiek zmarłych
  see: death

life table:
  de: Sterbetafel
  en: life table, mortality table
  es: tabla de mortalidad
  fr: table de mortalité
  it: tavole di mortalità
  nl: sterftetafel, overlevingstafel
  pl: tablice trwania życia
  pt: tábuas de mortalidade
  see: life expectancy
  broader: life expectancy

median age:
  de: Medianalter
  en: median age
  es: edad mediana
  fr: âge médian
  it: età mediana
  nl: mediane leeftijd
  pl: mediana wieku
  see: average age, age structure
  broader: average age

dependency ratio:
  de: Abhängigkeitsquotient, Gesamtquotient, Altersquotient
  en: dependency ratio, old-age dependency ratio
  es: tasa de dependencia, índice de dependencia
  fi: huoltosuhde, huoltosuhteen
  fr: rapport de dépendance
  it: indice di dipendenza
  nl: demografische druk, afhankelijkheidsratio
  pl: obciążenie demograficzne
  sv: försörjningskvot
  see: population ageing, ageing index

ageing index:
  de: Alterungsindex
  en: ageing index, aging index
  es: índice de envejecimiento
  fr: indice de vieillissement
  hr: indeks starenja
  hu: öregedési index
  it: indice di vecchiaia
  nl: vergrijzingsgraad
  pl: indeks starości
  pt: índice de envelhecimento
  sk: index starnutia
  sl: indeks staranja
  see: population ageing, dependency ratio
  broader: population ageing

very old people:
  de: Hochaltrige, Hochbetagte
  en: very old people, oldest old
  es: mayores de 80 años
  fr: grand âge
  it: grandi anziani, ultraottantenni
  nl: hoogbejaarden
  pl: osoby sędziwe
  see: centenarian
  broader: older people

young adults:
  de: junge Erwachsene
  en: young adults
  es: adultos jóvenes
  fr: jeunes adultes
  it: giovani adulti
  nl: jongvolwassenen
  pl: młodzi dorośli
  see: young people
  broader: young people

families with children:
  de: Familien mit Kindern, Haushalte mit Kindern
  en: families with children, households with children
  es: hogares con hijos, familias con hijos
  fr: familles avec enfants
  it: famiglie con figli, coppie con figli
  nl: gezinnen met kinderen, huishoudens met kinderen
  pl: rodziny z dziećmi
  see: family, number of children, household type, large family, single parent
  broader: family

number of children:
  de: Kinderzahl
  en: number of children
  es: número de hijos
  fr: nombre d'enfants
  it: numero di figli
  nl: kindertal, aantal kinderen
  pl: liczba dzieci
  see: families with children, household size

paternity:
  de: Vaterschaft, Vaterschaftsanerkennung
  en: paternity, fatherhood
  es: paternidad
  fr: paternité
  it: paternità
  nl: vaderschap
  pl: ojcostwo

parenting:
  de: Kindererziehung, Elternschaft
  en: parenting, parenthood
  es: crianza, parentalidad
  fr: parentalité
  it: genitorialità
  nl: opvoeding, ouderschap
  pl: rodzicielstwo

parenting support:
  de: Erziehungsberatung
  en: parenting support
  es: apoyo a la crianza
  fr: soutien à la parentalité
  it: sostegno alla genitorialità
  nl: opvoedingsondersteuning
  pl: wsparcie rodzicielskie
  see: family centre, family support
  see pl: asystent rodziny
  broader: family support

family support:
  de: Familienhilfe
  en: family support
  es: apoyo familiar
  fr: aide aux familles
  it: sostegno alle famiglie
  nl: gezinsondersteuning
  pl: wspieranie rodziny
  see: parenting support

shared custody:
  de: Wechselmodell
  en: shared custody
  es: custodia compartida
  fr: garde alternée
  it: affido condiviso
  nl: co-ouderschap
  pl: opieka naprzemienna
  pt: guarda partilhada
  ro: custodie comună
  see: child custody, family law, divorce, alimony, child adoption, child maintenance
  broader: child custody

childminder:
  da: dagpleje
  de: Tagesmutter, Kindertagespflege, Tagesmütter, Tageseltern
  en: childminder, childminding, child minder
  es: madre de día
  fi: perhepäivähoitaja, perhepäivähoito
  fr: assistante maternelle
  it: nido familiare, tagesmutter, nidi famiglia
  nl: onthaalouder, gastouder, gastouderopvang, gezinsopvang, onthaalmoeder
  pl: dzienny opiekun, opiekunki dzienne, dzienni opiekunowie, opiekun dzienny
  sv: dagmamma
  see: kindergarten, babysitting

childcare places:
  de: Betreuungsplätze, Kitaplätze, Kitaplatz, Krippenplätze, Krippenplatz, Kindergartenplätze
  en: childcare places, nursery places
  es: plazas de guardería
  fr: places en crèche
  it: posti nido, posti asili nido
  nl: opvangplaatsen, kindplaatsen
  pl: miejsca w żłobkach, miejsca w przedszkolach
  see: kindergarten, childcare coverage
  broader: kindergarten

pre-school education:
  de: Vorschule, vorschulische Bildung
  en: pre-school education, pre-primary education
  es: educación infantil, preescolar
  fr: enseignement préscolaire
  it: educazione prescolare
  nl: kleuteronderwijs, kleuterschool, voorschoolse educatie
  pl: wychowanie przedszkolne
  see: kindergarten
  broader: kindergarten

childcare worker:
  de: Erzieher, Erzieherin
  en: childcare worker, nursery teacher
  es: educador infantil
  fr: éducateur de jeunes enfants
  it: educatrici
  nl: kinderbegeleider, pedagogisch medewerker
  pl: wychowawca przedszkolny

baby clinic:
  de: Mütterberatung
  en: baby clinic, child health clinic
  es: consulta del niño sano
  fi: lastenneuvola
  fr: protection maternelle et infantile
  it: consultorio pediatrico
  nl: consultatiebureau, consultatiebureaus
  pl: poradnia dziecięca, poradnie dla niemowląt
  sv: BVC
  see: paediatrics

paternity leave:
  de: Vaterschaftsurlaub
  en: paternity leave
  es: permiso de paternidad, baja por paternidad, bajas por paternidad
  fi: isyysvapaa
  fr: congé de paternité
  ga: saoire atharthachta
  it: congedo di paternità
  lt: tėvystės atostogos
  nl: vaderschapsverlof, geboorteverlof
  pl: urlop ojcowski
  pt: licença de paternidade
  sv: pappaledig
  see: parental leave, family benefits, maternity leave, parental allowance, birth grant, maternity benefit
  broader: parental leave

maternity benefit:
  de: Mutterschaftsgeld
  en: maternity benefit, maternity pay
  es: prestación por maternidad
  fr: indemnité de maternité
  ga: sochar máithreachais
  hu: csed
  it: assegno di maternità
  lt: motinystės išmoka
  lv: maternitātes pabalsts
  nl: moederschapsuitkering
  pl: zasiłek macierzyński
  see: family benefits, maternity leave, parental allowance, parental leave, birth grant, paternity leave
  broader: family benefits

family card:
  de: Familienkarte
  en: family card
  es: carné de familia numerosa
  fr: carte familles nombreuses
  it: carta famiglia
  nl: gezinskaart
  pl: Karta Dużej Rodziny
  see: large family
  broader: discount card

old-age pension:
  de: Altersrente, Alterspension
  en: old-age pension, state pension
  es: pensión de jubilación
  fr: pension de vieillesse
  it: pensione di vecchiaia
  nl: ouderdomspensioen, rustpensioen, AOW
  pl: świadczenie emerytalne
  see: pension
  broader: pension

minimum pension:
  de: Mindestrente, Grundrente
  en: minimum pension
  es: pensión mínima
  fr: pension minimale
  it: pensione minima
  nl: minimumpensioen
  pl: emerytura minimalna
  see: pension, social pension
  see pl: renta socjalna
  broader: pension

social pension:
  de: Grundsicherung im Alter
  en: social pension
  es: pensión no contributiva
  fr: minimum vieillesse
  it: assegno sociale, pensione sociale
  nl: inkomensgarantie voor ouderen
  pl: emerytura socjalna
  see: minimum pension
  broader: pension

pension amount:
  de: Rentenhöhe, Durchschnittsrente
  en: pension amount, average pension
  es: pensión media, importe de las pensiones, cuantía de pensiones, importe de pensiones
  fr: montant des pensions
  it: importo delle pensioni, importo medio pensioni, pensioni importo, importo pensioni
  nl: pensioenbedrag
  pl: wysokość emerytur, przeciętna emerytura
  see: pension, pension spending
  broader: pension
  see it: reddito pensionistico, classi di importo

orphan's pension:
  de: Waisenrente
  en: orphan's pension
  es: pensión de orfandad
  fr: pension d'orphelin
  it: pensione agli orfani
  nl: wezenpensioen
  pl: renta sieroca
  see: survivor's pension
  broader: survivor's pension

benefit recipients:
  de: Leistungsempfänger, Leistungsbezieher, Leistungsberechtigte, Sozialhilfeempfänger
  en: benefit recipients, claimants
  es: perceptores
  fr: allocataires
  it: percettori
  nl: uitkeringsontvangers, uitkeringsgerechtigden
  pl: świadczeniobiorcy, pobierający zasiłki
  sv: bidragstagare
  see: social benefits

funeral grant:
  de: Sterbegeld, Sozialbestattung
  en: funeral grant
  es: auxilio por defunción
  fr: capital décès
  it: assegno funerario
  nl: begrafenisvergoeding
  pl: zasiłek pogrzebowy
  broader: social benefits

sickness benefit:
  da: sygedagpenge
  de: Krankengeld
  en: sickness benefit, sick pay
  es: subsidio por incapacidad temporal
  et: haigushüvitis
  fi: sairauspäiväraha
  fr: indemnités journalières
  ga: sochar breoiteachta
  hr: naknada za bolovanje
  it: indennità di malattia
  lt: ligos išmoka
  lv: slimības nauda, slimības pabalsts
  nl: ziekte-uitkering, ziektewet
  pl: zasiłek chorobowy
  sk: nemocenské
  sl: nadomestilo za bolniško
  sv: sjukpenning
  see: sick leave
  broader: social benefits

emergency financial aid:
  de: finanzielle Nothilfe
  en: emergency financial aid, hardship payment
  es: ayudas de emergencia social, ayudas de emergencia, ayudas de urgencia social
  fr: secours financier
  it: contributi economici straordinari
  nl: bijzondere bijstand
  pl: zasiłek celowy, zapomogi, zapomoga, zasiłki celowe
  see: social benefits
  broader: social benefits

food aid:
  bg: хранителна помощ
  cs: potravinová pomoc
  de: Lebensmittelhilfe
  en: food aid
  es: ayuda alimentaria, reparto de alimentos
  et: toiduabi, toidujagamine, toidujagamise
  fi: ruoka-apu, ruoka-avun
  fr: aide alimentaire
  hr: pomoć u hrani
  hu: élelmiszersegély
  it: aiuti alimentari, solidarietà alimentare, pacchi alimentari
  lt: parama maistu
  nl: voedselhulp
  pl: pomoc żywnościowa, dożywianie
  pt: ajuda alimentar, distribuição de alimentos
  ro: ajutor alimentar
  sk: potravinová pomoc
  sl: pomoč v hrani
  see: food vouchers, food bank, social grocery, soup kitchen, food insecurity

food vouchers:
  de: Lebensmittelgutschein
  en: food vouchers
  es: vales de alimentos
  fr: chèque alimentaire
  it: buoni spesa, buono spesa
  nl: voedselbonnen
  pl: bony żywnościowe
  see: food aid
  broader: food aid

means test:
  de: Bedürftigkeitsprüfung
  en: means test
  es: prueba de recursos
  fr: condition de ressources
  it: ISEE
  nl: middelentoets, inkomenstoets
  pl: kryterium dochodowe

poverty risk:
  de: Armutsgefährdung, Armutsrisiko, Armutsgefährdungsquote, Armutsquote
  en: poverty risk, at risk of poverty
  es: riesgo de pobreza
  fr: risque de pauvreté
  it: rischio di povertà
  nl: armoederisico
  pl: zagrożenie ubóstwem
  see: poverty
  see es: AROPE
  broader: poverty

poverty line:
  de: Armutsgrenze
  el: όριο φτώχειας
  en: poverty line, poverty threshold
  es: umbral de pobreza
  fr: seuil de pauvreté
  it: soglia di povertà
  nl: armoedegrens
  pl: granica ubóstwa
  pt: limiar de pobreza
  ro: pragul sărăciei
  see: poverty, social exclusion, child poverty

old-age poverty:
  de: Altersarmut
  en: old-age poverty, pensioner poverty
  es: pobreza en la vejez
  fr: pauvreté des seniors
  it: povertà degli anziani
  nl: armoede bij ouderen
  pl: ubóstwo seniorów
  see: poverty
  broader: poverty

material deprivation:
  de: materielle Entbehrung
  en: material deprivation
  es: carencia material
  fr: privation matérielle
  it: deprivazione materiale
  nl: materiële deprivatie
  pl: deprywacja materialna
  see: poverty
  broader: poverty

vulnerable people:
  de: vulnerable Gruppen, Bedürftige
  en: vulnerable people, vulnerable groups
  es: personas vulnerables, vulnerabilidad social
  fr: personnes vulnérables
  it: persone fragili, fragilità sociale
  nl: kwetsbare groepen
  pl: osoby potrzebujące

debt counselling:
  cs: dluhové poradenství
  da: gældsrådgivning
  de: Schuldnerberatung, Schuldenberatung
  en: debt counselling, debt advice
  es: asesoramiento sobre deudas
  et: võlanõustamine, võlanõustamise
  fi: velkaneuvonta
  fr: médiation de dettes, conseil en surendettement
  hu: adósságkezelési tanácsadás
  it: consulenza sul debito
  nl: schuldhulpverlening, schuldbemiddeling
  pl: doradztwo dla zadłużonych
  sk: dlhové poradenstvo
  sv: skuldrådgivning, budget- och skuldrådgivning
  see: overindebtedness, financial advice, counselling, financial literacy, psychological support, crisis line
  broader: counselling

social worker:
  bg: социален работник
  cs: sociální pracovník
  da: socialrådgiver
  de: Sozialarbeiter, Sozialpädagoge
  el: κοινωνικός λειτουργός
  en: social worker
  es: trabajador social, asistente social
  et: sotsiaaltöötaja
  fi: sosiaalityöntekijä
  fr: travailleur social, assistante sociale
  ga: oibrí sóisialta, oibrithe sóisialta
  hr: socijalni radnik
  hu: szociális munkás
  it: assistente sociale
  lv: sociālais darbinieks
  mt: ħaddiem soċjali, social worker
  nl: maatschappelijk werker
  pl: pracownik socjalny
  pt: assistente social, assistentes sociais
  sk: sociálny pracovník
  sl: socialni delavec
  sv: socialsekreterare
  see: social services

crisis intervention:
  de: Krisenintervention, Krisendienst
  en: crisis intervention
  es: intervención en crisis
  et: kriisiabi
  fr: intervention de crise
  it: pronto intervento sociale
  nl: crisishulp
  pl: interwencja kryzysowa
  see nl: crisisopvang
  broader: psychological support

women's shelter:
  de: Frauenhaus, Frauenhäuser
  en: women's shelter, women's refuge
  es: casa de acogida
  fi: turvakoti
  fr: refuge pour femmes
  it: casa rifugio
  nl: vrouwenopvang, vluchthuis
  pl: schronisko dla kobiet
  see: anti-violence centre, domestic violence, violence against women, violence
  broader: victim support

anti-violence centre:
  de: Gewaltschutzzentrum
  en: anti-violence centre
  es: centro contra la violencia
  fr: centre contre les violences
  it: centri antiviolenza, centro antiviolenza
  nl: centrum tegen geweld
  pl: ośrodek dla ofiar przemocy
  see: women's shelter
  broader: victim support

social spending:
  de: Sozialausgaben
  en: social spending, social expenditure
  es: gasto social
  fr: dépenses sociales
  it: spesa sociale
  nl: sociale uitgaven
  pl: wydatki socjalne
  broader: public spending

people needing care:
  de: Pflegebedürftige, pflegebedürftig
  en: people needing care, care recipients
  es: personas dependientes
  fr: personnes dépendantes
  it: non autosufficienti
  nl: zorgbehoevenden
  pl: osoby niesamodzielne
  see: nursing care, care level, care allowance

care home places:
  de: Pflegeplätze, Heimplätze, Pflegeheimplätze
  en: care home places
  es: plazas residenciales
  fr: places en EHPAD
  it: posti letto RSA, RSA posti letto
  nl: woongelegenheden woonzorgcentra
  pl: miejsca w DPS
  see: nursing home
  broader: nursing home

care assistant:
  cs: ošetřovatel
  da: social- og sundhedsassistent
  de: Pflegehelfer, Pflegeassistent
  en: care assistant, nursing assistant
  es: auxiliar de enfermería, gerocultor
  et: hooldustöötaja
  fi: lähihoitaja
  fr: aide-soignant
  it: operatore socio sanitario
  nl: zorgkundige, verzorgende
  pl: opiekun medyczny
  sv: undersköterska
  see: nurse, nursing care
  broader: health professional

degree of disability:
  de: Grad der Behinderung
  en: degree of disability
  es: grado de discapacidad
  fr: taux d'incapacité
  it: grado di invalidità
  nl: invaliditeitsgraad
  pl: stopień niepełnosprawności
  see: disability

physical disability:
  de: Körperbehinderung
  en: physical disability
  es: discapacidad física
  fr: handicap moteur
  it: disabilità motoria
  nl: lichamelijke beperking, fysieke handicap
  pl: niepełnosprawność ruchowa
  see: disability
  broader: disability

deaf:
  de: Gehörlose, gehörlos
  en: deaf, deafness
  es: sordos, sordera
  fr: sourds, surdité
  it: sordi, non udenti, sordità
  nl: doven
  pl: głusi, niesłyszący
  see: hearing, hard of hearing
  broader: disability

hard of hearing:
  de: Schwerhörige, Hörbehinderung
  en: hard of hearing, hearing impairment
  es: discapacidad auditiva
  fr: malentendants
  it: ipoudenti
  nl: slechthorenden
  pl: niedosłyszący
  see: deaf
  broader: disability

wheelchair:
  bg: инвалидна количка
  cs: invalidní vozík
  da: kørestol
  de: Rollstuhl
  el: αναπηρικό αμαξίδιο, αναπηρικό καροτσάκι
  en: wheelchair
  es: silla de ruedas
  et: ratastool, ratastoolid
  fi: pyörätuoli
  fr: fauteuil roulant
  ga: cathaoir rothaí
  hr: invalidska kolica
  hu: kerekesszék, kerekesszékek, tolószék
  it: sedia a rotelle, carrozzina
  lt: neįgaliojo vežimėlis
  lv: ratiņkrēsls
  mt: siġġu tar-roti, wheelchair
  nl: rolstoel
  pl: wózek inwalidzki, wózki inwalidzkie, wózek dla niepełnosprawnych
  pt: cadeira de rodas
  ro: scaun rulant, scaun cu rotile
  sk: invalidný vozík
  sl: invalidski voziček
  sv: rullstol
  see: reduced mobility, wheelchair user, assistive device, accessibility, ramp, prosthesis
  broader: assistive device

wheelchair user:
  cs: vozíčkář
  de: Rollstuhlfahrer
  en: wheelchair user
  es: usuario de silla de ruedas
  fr: usager en fauteuil roulant
  hu: kerekesszékes
  it: persona in carrozzina
  nl: rolstoelgebruiker
  pl: osoby na wózkach
  sk: vozičkár
  see: wheelchair, accessibility, ramp, reduced mobility

seniors' council:
  de: Seniorenbeirat, Seniorenvertretung
  en: seniors' council
  es: consejo de mayores
  fr: conseil des aînés
  it: consulta anziani
  nl: ouderenraad, seniorenraad
  pl: rada seniorów

NEET:
  cs: NEET
  da: NEET
  de: NEET
  en: NEET
  es: ninis
  et: NEET-noored
  fi: NEET-nuoret
  fr: NEET
  hr: NEET
  hu: NEET
  it: NEET
  lt: NEET
  lv: NEET
  mt: NEET
  nl: NEET
  pl: NEET
  pt: jovens NEET
  ro: tineri NEET
  sk: NEET
  sl: NEET
  sv: NEET
  see: youth unemployment

hospital admission:
  de: Krankenhausaufenthalt, Krankenhausfälle, Hospitalisierung, Krankenhauseinweisung
  en: hospital admission, hospitalisation, hospital stay
  es: hospitalización, ingresos hospitalarios
  fr: hospitalisation, séjours hospitaliers
  it: ricoveri, ospedalizzazione
  nl: ziekenhuisopname, hospitalisatie
  pl: hospitalizacja
  see: hospital discharge, hospital stays, inpatient
  broader: hospital stays

inpatient:
  de: ?stationär, vollstationär
  en: inpatient, inpatient care
  es: pacientes ingresados
  fr: hospitalisation complète
  it: degenti, ricovero ordinario
  nl: klinische opname, intramuraal
  pl: leczenie stacjonarne
  see: hospital admission
  broader: health care

outpatient:
  de: ambulant
  en: outpatient, outpatient care
  es: atención ambulatoria
  fr: ambulatoire
  it: assistenza ambulatoriale
  nl: ambulant, poliklinisch
  pl: ambulatoryjny
  see: outpatient clinic
  broader: health care

hospital ward:
  de: Fachabteilung, Krankenstation
  en: hospital ward, hospital department
  es: unidad de hospitalización
  fr: service hospitalier
  it: reparto, reparti ospedalieri
  nl: ziekenhuisafdeling, verpleegafdeling
  pl: oddział szpitalny
  see: hospital

readmission:
  de: Wiederaufnahme ins Krankenhaus
  en: readmission
  es: reingreso hospitalario
  fr: réhospitalisation
  it: riammissioni ospedaliere
  nl: heropname
  pl: rehospitalizacja
  broader: hospital admission

university hospital:
  de: Universitätsklinikum, Uniklinik
  en: university hospital, teaching hospital
  es: hospital universitario
  fi: yliopistosairaala
  fr: CHU, hôpital universitaire
  it: policlinico universitario
  nl: universitair ziekenhuis, academisch ziekenhuis, UMC, universitair medisch centrum
  pl: szpital kliniczny, szpital uniwersytecki
  pt: hospital universitário
  sv: universitetssjukhus
  see: hospital, medical education
  broader: hospital

children's hospital:
  de: Kinderklinik, Kinderkrankenhaus
  en: children's hospital
  es: hospital infantil
  fi: lastensairaala
  fr: hôpital pédiatrique
  hu: gyermekkórház
  it: ospedale pediatrico
  lv: bērnu slimnīca
  nl: kinderziekenhuis, kinderziekenhuizen
  pl: szpital dziecięcy
  sv: barnsjukhus
  see: paediatrics, child health
  broader: hospital

psychiatric hospital:
  de: psychiatrische Klinik
  en: psychiatric hospital
  es: hospital psiquiátrico
  fr: hôpital psychiatrique
  it: ospedale psichiatrico
  nl: psychiatrisch ziekenhuis
  pl: szpital psychiatryczny
  see: mental health, compulsory treatment
  broader: hospital

health facility:
  cs: zdravotnické zařízení
  de: Gesundheitseinrichtung, medizinische Einrichtung
  en: health facility, medical facility, care provider
  es: centro sanitario, establecimiento sanitario
  fr: établissement de santé
  it: strutture sanitarie, presidi sanitari
  nl: zorginstelling, zorgvoorziening, zorgaanbieder
  pl: podmiot leczniczy, placówka medyczna
  see: hospital, health centre

doctor's practice:
  de: Arztpraxis, Arztpraxen
  en: doctor's practice, medical practice
  es: consultorio médico
  fr: cabinet médical
  it: studio medico
  nl: artsenpraktijk, dokterspraktijk
  pl: gabinet lekarski, praktyka lekarska
  ro: cabinet medical
  see: doctor, general practitioner, health centre, doctor's visit
  broader: health facility

medical specialty:
  de: medizinisches Fachgebiet
  en: medical specialty
  es: especialidad médica
  fr: spécialité médicale
  it: branca specialistica
  nl: medisch specialisme
  pl: specjalizacja lekarska

doctor's visit:
  de: Arztbesuch, Arztkontakte
  en: doctor's visit, medical consultation
  es: consulta médica
  fr: consultation médicale
  it: visita medica
  nl: doktersbezoek
  pl: porada lekarska, wizyta lekarska
  see: medical appointment, doctor's practice
  see it: visite specialistiche
  see nl: huisartsbezoek

primary care:
  de: Primärversorgung, hausärztliche Versorgung
  en: primary care, primary health care
  es: atención primaria
  fr: soins primaires
  it: cure primarie, assistenza primaria
  nl: eerstelijnszorg
  pl: podstawowa opieka zdrowotna, POZ, przychodnia POZ
  pt: cuidados primários
  sv: primärvård
  see: general practitioner, health centre
  broader: health care

doctor shortage:
  de: Ärztemangel
  en: doctor shortage
  es: falta de médicos
  fr: désert médical
  it: carenza di medici
  nl: artsentekort, huisartsentekort
  pl: niedobór lekarzy
  broader: labour shortage

junior doctor:
  de: Assistenzarzt
  en: junior doctor, medical resident
  es: médico residente
  fr: interne en médecine
  it: specializzandi
  nl: arts-assistent
  pl: lekarz rezydent
  see: specialist training
  broader: doctor

medical referral:
  de: ärztliche Überweisung
  en: medical referral
  es: derivación médica
  fr: adressage médical
  it: impegnativa
  nl: doorverwijzing
  pl: skierowanie

triage:
  de: Triage
  en: triage
  es: triaje
  fr: triage des patients
  it: triage
  nl: triage
  pl: triaż
  see: emergency department

medical error:
  de: Behandlungsfehler
  en: medical error, malpractice, medical malpractice
  es: negligencia médica
  fr: erreur médicale
  it: malasanità, errore medico, malpractice
  nl: medische fout
  pl: błąd medyczny, błędy medyczne
  see: patient rights
  see it: sinistri sanitari, responsabilità sanitaria

patient satisfaction:
  de: Patientenzufriedenheit
  en: patient satisfaction
  es: satisfacción del paciente
  fr: satisfaction des patients
  it: soddisfazione dei pazienti
  nl: patiënttevredenheid
  pl: satysfakcja pacjentów
  see: hospital quality

living will:
  de: Patientenverfügung
  en: living will, advance directive
  es: testamento vital, voluntades anticipadas
  fi: hoitotahto, hoitotahdon
  fr: directives anticipées
  it: testamento biologico, biotestamento
  nl: wilsverklaring
  pl: testament życia
  pt: testamento vital
  see: patient rights, informed consent

self-rated health:
  de: subjektive Gesundheit
  en: self-rated health
  es: salud percibida
  fr: santé perçue
  it: salute percepita
  nl: ervaren gezondheid
  pl: samoocena zdrowia
  see: health status
  broader: health status

healthy life years:
  de: gesunde Lebensjahre
  en: healthy life years
  es: años de vida saludable
  fr: années de vie en santé
  it: speranza di vita in salute
  nl: gezonde levensverwachting
  pl: lata życia w zdrowiu
  see: life expectancy
  broader: life expectancy

lifestyle:
  de: Lebensstil
  en: lifestyle
  es: estilo de vida, hábitos de vida
  fr: mode de vie
  it: stili di vita
  nl: leefstijl, levensstijl
  pl: styl życia
  see: health behaviour

health behaviour:
  de: Gesundheitsverhalten
  en: health behaviour
  es: conductas de salud
  et: tervisekäitumine, tervisekäitumise
  fr: comportements de santé
  it: comportamenti di salute
  nl: gezondheidsgedrag
  pl: zachowania zdrowotne
  see: lifestyle, health survey

sedentary lifestyle:
  de: Bewegungsmangel
  en: sedentary lifestyle, physical inactivity
  es: sedentarismo
  fr: sédentarité
  it: sedentarietà
  nl: sedentair gedrag
  pl: siedzący tryb życia
  see: physical activity

body weight:
  de: Körpergewicht
  en: body weight
  es: peso corporal
  fr: poids corporel
  it: peso corporeo
  nl: lichaamsgewicht
  pl: masa ciała
  see: obesity

body height:
  de: Körpergröße
  en: body height
  es: estatura
  fr: taille corporelle
  it: statura
  nl: lichaamslengte
  pl: wysokość ciała

underweight:
  de: Untergewicht
  en: underweight
  es: peso insuficiente
  fr: insuffisance pondérale
  it: sottopeso
  nl: ondergewicht
  pl: niedowaga

breastfeeding:
  da: amning
  de: ?Stillen
  el: θηλασμός
  en: breastfeeding
  es: lactancia materna, lactancia, dar el pecho
  et: rinnaga toitmine
  fi: imetys
  fr: allaitement
  ga: beathú cíche
  hr: dojenje
  hu: szoptatás
  it: allattamento
  lt: žindymas
  lv: zīdīšana
  mt: treddigħ
  nl: borstvoeding
  pl: karmienie piersią
  pt: amamentação, amamentar
  ro: alăptare
  sk: dojčenie
  sl: dojenje
  sv: amning, amma
  see: breast milk, baby food, infant formula, milk powder

breast milk:
  de: Muttermilch
  en: breast milk
  es: leche materna
  et: rinnapiim
  fi: äidinmaito
  fr: lait maternel
  hu: anyatej
  it: latte materno
  nl: moedermelk
  pl: mleko matki
  see: breastfeeding, baby food, infant formula, milk powder

home birth:
  de: Hausgeburt
  en: home birth
  es: parto en casa
  fr: accouchement à domicile
  it: parto a domicilio
  nl: thuisbevalling
  pl: poród domowy
  see: childbirth
  broader: childbirth

delivery room:
  de: Kreißsaal, Kreißsäle
  en: delivery room
  es: paritorio, sala de partos
  fr: salle d'accouchement
  hu: szülőszoba, szülőszobák
  it: sala parto
  nl: verloskamer
  pl: sala porodowa
  pt: sala de partos
  see: maternity ward, childbirth, caesarean, obstetrics
  broader: maternity ward

perinatal mortality:
  de: perinatale Sterblichkeit
  en: perinatal mortality
  es: mortalidad perinatal
  fr: mortalité périnatale
  it: mortalità perinatale
  nl: perinatale sterfte
  pl: umieralność okołoporodowa
  see: infant mortality, neonatal mortality, stillbirth
  broader: infant mortality

neonatal mortality:
  de: Neugeborenensterblichkeit
  en: neonatal mortality
  es: mortalidad neonatal
  fr: mortalité néonatale
  it: mortalità neonatale
  nl: neonatale sterfte
  pl: umieralność noworodków
  see: perinatal mortality
  broader: infant mortality

premature mortality:
  de: vorzeitige Sterblichkeit
  en: premature mortality, premature death
  es: mortalidad prematura
  fr: mortalité prématurée
  it: mortalità prematura
  nl: vroegtijdige sterfte
  pl: przedwczesne zgony
  see: avoidable mortality

notifiable disease:
  de: meldepflichtige Krankheit
  en: notifiable disease
  es: enfermedades de declaración obligatoria
  fr: maladie à déclaration obligatoire
  it: malattie soggette a notifica
  nl: meldingsplichtige ziekte
  pl: choroby podlegające zgłoszeniu
  see: infectious disease
  broader: infectious disease

hospital infection:
  de: Krankenhausinfektion, nosokomiale Infektion, Krankenhauskeime
  en: hospital infection, healthcare-associated infection
  es: infección nosocomial
  fr: infection nosocomiale
  it: infezioni ospedaliere
  nl: ziekenhuisinfectie, zorginfectie
  pl: zakażenia szpitalne
  see: hygiene, disinfection
  broader: infectious disease

food poisoning:
  bg: хранително отравяне
  da: fødevareforgiftning, madforgiftning
  de: Lebensmittelvergiftung
  en: food poisoning, foodborne illness
  es: intoxicación alimentaria
  et: toidumürgistus
  fi: ruokamyrkytys, ruokamyrkytyksen
  fr: intoxication alimentaire
  ga: nimhiú bia
  hr: trovanje hranom
  hu: ételmérgezés
  it: intossicazione alimentare
  lt: maisto apsinuodijimas
  nl: voedselvergiftiging, voedselinfectie
  pl: zatrucie pokarmowe
  pt: intoxicação alimentar
  sk: otrava jedlom
  sl: zastrupitev s hrano
  sv: matförgiftning
  see: food safety, salmonella, food recall
  broader: disease

confirmed cases:
  de: bestätigte Fälle, Neuinfektionen, Infizierte
  en: confirmed cases, positive cases
  es: casos confirmados, casos positivos
  fr: cas confirmés, cas positifs
  it: casi positivi, contagiati
  nl: bevestigde gevallen, positief getest
  pl: potwierdzone przypadki
  see: infectious disease, COVID-19

recovered patients:
  de: Genesene
  en: recovered patients
  es: pacientes curados
  fr: guéris
  it: guariti
  nl: genezen patiënten
  pl: ozdrowieńcy

booster dose:
  de: Auffrischungsimpfung
  en: booster dose, booster jab
  es: dosis de refuerzo
  fr: dose de rappel, rappel de vaccin
  it: dose di richiamo, richiamo vaccino
  nl: boosterprik, herhaalprik
  pl: dawka przypominająca
  see: vaccination
  broader: vaccination

vaccine doses:
  de: Impfdosen
  en: vaccine doses
  es: dosis de vacuna, dosis administradas
  fr: doses de vaccin
  it: dosi di vaccino, somministrazioni vaccini
  nl: vaccindoses
  pl: dawki szczepionki
  see: vaccination
  broader: vaccination

flu vaccination:
  bg: противогрипна ваксина
  cs: očkování proti chřipce
  da: influenzavaccine
  de: Grippeimpfung, Grippeschutzimpfung
  en: flu vaccination, flu jab, flu vaccine
  es: vacuna de la gripe, vacunación antigripal
  fi: influenssarokotus, influenssarokotuksen
  fr: vaccination antigrippale, vaccin grippe
  hr: cijepljenje protiv gripe
  hu: influenzaoltás
  it: vaccinazione antinfluenzale, vaccino antinfluenzale
  nl: griepprik, griepvaccinatie
  pl: szczepienie na grypę
  pt: vacina da gripe
  ro: vaccin antigripal
  sl: cepljenje proti gripi
  sv: influensavaccin
  see: influenza, common cold
  broader: vaccination

testing centre:
  de: Teststelle, Testzentrum, Testzentren
  en: testing centre, test site
  es: punto de pruebas
  fr: centre de dépistage
  it: punto tamponi
  nl: testlocatie, teststraat
  pl: punkt wymazowy
  see: rapid test

breast cancer:
  da: brystkræft
  de: Brustkrebs, Mammakarzinom
  en: breast cancer
  es: cáncer de mama
  fi: rintasyöpä, rintasyövän
  fr: cancer du sein
  hr: rak dojke
  hu: mellrák
  it: tumore al seno, tumore della mammella
  nl: borstkanker
  pl: rak piersi
  sv: bröstcancer
  see: cancer, oncology, leukaemia
  broader: cancer

skin cancer:
  da: hudkræft
  de: Hautkrebs
  en: skin cancer
  es: cáncer de piel
  fi: ihosyöpä
  fr: cancer de la peau
  hu: bőrrák
  it: tumore della pelle
  nl: huidkanker
  pl: rak skóry
  sv: hudcancer
  see: cancer, melanoma, dermatology, skin disease
  broader: cancer

melanoma:
  de: Melanom
  en: melanoma
  es: melanoma
  fr: mélanome
  it: melanoma
  nl: melanoom
  pl: czerniak
  see: skin cancer
  broader: skin cancer

breast cancer screening:
  de: Brustkrebsvorsorge
  en: breast cancer screening, breast screening
  es: cribado de cáncer de mama
  fr: dépistage du cancer du sein
  it: screening mammografico
  nl: borstkankerscreening
  pl: profilaktyka raka piersi
  see: mammography
  broader: screening

HPV:
  de: HPV, Papillomaviren
  en: HPV, papillomavirus
  es: VPH, virus del papiloma
  fr: papillomavirus, HPV
  it: papillomavirus, HPV
  nl: HPV
  pl: HPV
  broader: sexually transmitted infection

COPD:
  cs: CHOPN
  da: KOL
  de: COPD
  el: ΧΑΠ
  en: COPD
  es: EPOC
  fi: keuhkoahtaumatauti
  fr: BPCO
  hr: KOPB
  hu: COPD
  it: BPCO
  nl: COPD
  pl: POChP
  pt: DPOC
  ro: BPOC
  sl: KOPB
  sv: ?KOL
  see: respiratory disease, asthma, lung, pneumonia, cough, bronchitis
  broader: respiratory disease

common cold:
  bg: настинка
  cs: nachlazení
  da: forkølelse
  de: Erkältung
  en: common cold
  es: resfriado
  fi: flunssa, nuhakuume
  fr: rhume
  hr: prehlada
  hu: megfázás, nátha
  it: raffreddore
  nl: verkoudheid
  pl: przeziębienie
  sk: nachladnutie
  sl: prehlad
  sv: förkylning
  see: influenza, flu vaccination
  broader: infectious disease

hay fever:
  bg: алергия към полени
  da: høfeber
  de: Heuschnupfen, Pollenallergie
  en: hay fever, pollen allergy
  es: alergia al polen
  fi: heinänuha
  fr: rhume des foins
  hr: alergija na pelud
  hu: pollenallergia, szénanátha, pollenallergiák
  it: allergia ai pollini
  nl: hooikoorts
  pl: katar sienny
  sl: alergija na pelod
  sv: hösnuva
  see: allergy, pollen
  broader: allergy

fever:
  da: feber
  de: Fieber
  el: πυρετός
  en: fever
  es: fiebre
  et: palavik
  fi: kuume
  fr: fièvre
  ga: fiabhras, fiabhrais
  hu: láz
  it: febbre
  lt: karščiavimas
  lv: drudzis
  mt: deni
  nl: koorts
  pl: gorączka
  pt: febre
  ro: febră
  sv: feber
  see: symptom, cough
  broader: symptom

cough:
  da: hoste
  de: Husten
  el: βήχας
  en: cough
  es: tos
  fi: yskä
  fr: toux
  hu: köhögés
  it: tosse
  lt: kosulys
  lv: klepus
  mt: sogħla
  nl: hoest, hoesten
  pl: kaszel
  pt: tosse
  ro: tuse
  see: respiratory disease, symptom, asthma, lung, COPD, pneumonia, bronchitis, fever
  broader: symptom

headache:
  bg: главоболие
  cs: bolest hlavy
  da: hovedpine
  de: Kopfschmerzen
  el: πονοκέφαλος
  en: headache
  es: dolor de cabeza, cefalea
  et: peavalu
  fi: päänsärky
  fr: mal de tête
  hr: glavobolja
  hu: fejfájás
  it: mal di testa, cefalea
  lt: galvos skausmas
  lv: galvassāpes
  nl: hoofdpijn
  pl: ból głowy
  pt: dor de cabeça, cefaleia
  ro: durere de cap
  sk: bolesť hlavy
  sl: glavobol
  sv: huvudvärk
  see: pain, neurology, migraine headache, brain, epilepsy, Parkinson's disease, multiple sclerosis, painkiller
  broader: pain

back pain:
  bg: болка в гърба
  cs: bolest zad
  da: rygsmerter, ondt i ryggen
  de: Rückenschmerzen
  en: back pain
  es: dolor de espalda, lumbalgia
  et: seljavalu
  fi: selkäkipu
  fr: mal de dos, lombalgie
  hr: bol u leđima
  hu: hátfájás
  it: mal di schiena, lombalgia
  lt: nugaros skausmas
  lv: muguras sāpes
  mt: uġigħ fid-dahar
  nl: rugpijn, rugklachten
  pl: ból pleców
  pt: dor de costas
  ro: dureri de spate
  sk: bolesť chrbta
  sl: bolečine v hrbtu
  sv: ryggont, ryggvärk
  see: orthopaedics, pain, rheumatism, rheumatology, bone fracture, arthritis, osteoarthritis, painkiller
  broader: pain

arthritis:
  de: Arthritis
  el: αρθρίτιδα
  en: arthritis
  es: artritis
  fr: arthrite
  it: artrite
  nl: artritis
  pl: zapalenie stawów
  pt: artrite
  see: osteoarthritis, rheumatism, orthopaedics, rheumatology, bone fracture, back pain
  broader: rheumatism

osteoarthritis:
  de: Arthrose
  en: osteoarthritis
  es: artrosis
  fr: arthrose
  it: artrosi
  nl: artrose
  pl: choroba zwyrodnieniowa stawów
  pt: artrose
  see: arthritis, orthopaedics, rheumatism, rheumatology, bone fracture, back pain
  broader: disease

Parkinson's disease:
  bg: паркинсон
  cs: Parkinson
  da: Parkinson
  de: Parkinson
  el: πάρκινσον
  en: Parkinson's disease, Parkinson
  es: párkinson
  fi: Parkinson
  fr: Parkinson
  hr: Parkinson
  it: Parkinson
  nl: Parkinson
  pl: choroba Parkinsona, Parkinson
  pt: Parkinson
  ro: Parkinson
  sk: Parkinson
  sl: Parkinson
  sv: Parkinson
  see: neurology, brain, epilepsy, migraine headache, multiple sclerosis, headache
  broader: disease

burnout:
  bg: бърнаут
  cs: vyhoření
  da: udbrændt
  de: Burnout
  en: burnout
  es: desgaste profesional
  et: läbipõlemine, läbipõlemise
  fi: burnout
  fr: burn-out, épuisement professionnel, burnout
  hr: izgaranje na poslu
  hu: kiégés
  it: burnout
  lt: perdegimas
  lv: izdegšana
  nl: burn-out
  pl: wypalenie zawodowe
  pt: burnout
  ro: burnout
  sk: vyhorenie
  sl: izgorelost
  sv: utmattningssyndrom, utbränd
  see: depression, anxiety, stress
  broader: mental health

self-harm:
  de: Selbstverletzung
  en: self-harm
  es: autolesiones
  fr: automutilation
  it: autolesionismo
  nl: zelfbeschadiging
  pl: samookaleczenie
  see: suicide
  broader: mental health

cataract:
  de: grauer Star, Katarakt
  en: cataract
  es: ?cataratas
  fr: cataracte
  it: cataratta
  nl: cataract
  pl: zaćma
  broader: disease

burn injury:
  de: Brandverletzung
  en: burn injury, burns
  es: quemaduras
  fr: brûlures
  it: ustioni
  nl: brandwonden
  pl: oparzenia
  see: injury
  broader: injury

drowning:
  bg: удавяне
  cs: utonutí, tonutí
  da: drukneulykke
  de: Ertrinken, Ertrunkene
  el: πνιγμός
  en: drowning
  es: ahogamiento
  et: uppumine, uppumised
  fi: hukkuminen, hukkumisen
  fr: noyade
  ga: bá daoine
  hr: utapanje, utopiti se
  hu: vízbefulladás
  it: annegamento
  lt: skendimas
  lv: slīkšana, noslīkt
  mt: għarqa fil-baħar
  nl: verdrinking
  pl: utonięcia, utonięcie
  pt: afogamento
  ro: înec
  sk: utopenie, topenie
  sl: utopitev, utopitve
  sv: drunkning
  see: lifeguard, lifebuoy
  broader: cause of death

home accident:
  de: Haushaltsunfall, Haushaltsunfälle
  en: home accident, domestic accident
  es: accidente doméstico
  fr: accident domestique
  it: incidenti domestici
  nl: privé-ongeval
  pl: wypadki domowe
  see: injury

accidental falls:
  de: Stürze
  en: accidental falls
  es: caídas accidentales
  fr: chutes accidentelles
  it: cadute accidentali
  nl: valongeval
  pl: upadki
  see: fall prevention

fall prevention:
  de: Sturzprävention
  en: fall prevention
  es: prevención de caídas
  fr: prévention des chutes
  it: prevenzione delle cadute
  nl: valpreventie
  pl: zapobieganie upadkom
  see: accidental falls
  broader: prevention

kidney:
  bg: бъбреци
  cs: ledviny
  de: Niere
  el: νεφρά
  en: kidney, renal, kidneys
  es: riñón, renal
  et: neerud
  fr: ?rein, rénal, ?reins
  hr: bubrezi
  it: rene, renale, reni
  lt: inkstai
  lv: nieres
  nl: nier
  pl: nerka, nerek, nerki
  pt: rim, rins
  ro: rinichi
  sk: obličky
  sl: ledvice
  see: kidney disease, dialysis

liver:
  bg: черен дроб
  cs: játra
  de: Leber
  en: liver
  es: hígado, hepático
  fr: foie
  hr: jetra
  it: fegato
  nl: ?lever
  pl: wątroba
  sk: pečeň
  sl: jetra, jeter
  see: hepatitis

lung:
  bg: бял дроб, бели дробове
  cs: plíce
  da: lunger
  de: Lunge
  en: lung, pulmonary, lungs
  es: pulmón, pulmonar
  fi: keuhkot
  fr: poumon, pulmonaire, poumons
  hr: pluća
  hu: tüdő
  it: polmone, polmonare, polmoni
  lv: plaušas
  mt: pulmun
  nl: ?long, longen
  pl: płuca
  pt: pulmões, pulmão
  ro: plămâni
  sk: pľúca
  sl: pljuča
  sv: lungor
  see: respiratory disease, asthma, COPD, pneumonia, cough, bronchitis

blood:
  bg: кръв
  cs: krev, krve
  de: Blut
  el: αίμα
  en: blood
  es: sangre
  fr: sang
  hr: krv
  it: sangue
  nl: bloed
  pl: krew, krwi
  sk: krv
  sl: kri
  see: blood donation, blood bank, blood group

digestive disease:
  de: Krankheiten des Verdauungssystems
  en: digestive disease
  es: enfermedades digestivas
  fr: maladies digestives
  it: malattie dell'apparato digerente
  nl: spijsverteringsziekten
  pl: choroby układu pokarmowego
  see: gastroenterology, digestive system
  broader: disease

gastroenterology:
  de: Gastroenterologie
  en: gastroenterology
  es: gastroenterología
  fr: gastro-entérologie
  it: gastroenterologia
  nl: gastro-enterologie
  pl: gastroenterologia
  see: digestive disease, digestive system
  broader: internal medicine

digestive system:
  de: Verdauungssystem
  en: digestive system
  es: aparato digestivo
  fr: appareil digestif
  it: apparato digerente
  nl: spijsverteringsstelsel
  pl: układ pokarmowy
  see: digestive disease, gastroenterology

blood transfusion:
  de: Bluttransfusion
  en: blood transfusion
  es: transfusión
  fr: transfusion
  it: trasfusione
  nl: bloedtransfusie
  pl: transfuzja
  sl: transfuzija
  see: blood donation

organ donor:
  de: Organspender, Organspende
  en: organ donor, organ donation
  es: donante de órganos, donación de órganos
  fr: don d'organes, donneur d'organes
  it: donazione di organi, donatori di organi
  nl: orgaandonor, orgaandonatie
  pl: dawca narządów, dawstwo narządów
  see: organ transplant, organ donation

CT scan:
  cs: CT
  da: CT-scanning
  de: Computertomographie, ?CT
  el: αξονική
  en: CT scan
  es: tomografía computarizada
  et: kompuutertomograafia
  fi: tietokonetomografia
  fr: tomodensitométrie, scanner médical
  hr: CT
  hu: CT
  it: tomografia computerizzata, TAC
  lt: kompiuterinė tomografija
  lv: datortomogrāfija
  nl: CT-scan
  pl: tomografia komputerowa, tomografia
  pt: TAC
  ro: tomografie, ?CT
  sk: CT
  sl: CT
  sv: datortomografi
  see: medical imaging, X-ray, MRI, ultrasound scan
  broader: medical imaging

psychologist:
  de: Psychologe, Psychologin
  en: psychologist
  es: psicólogo
  fr: psychologue
  it: psicologo
  nl: psycholoog, psychologen
  pl: psycholog, psycholodzy
  see: psychotherapy, psychology

psychiatrist:
  de: Psychiater
  en: psychiatrist
  es: psiquiatra
  fr: psychiatre
  it: psichiatra
  nl: psychiater
  pl: psychiatra, psychiatrzy
  see: mental health, psychiatry, mental illness
  broader: medical specialist

paediatrician:
  de: Kinderärzte, Kinderärztin, Kinderarztpraxen, Kinderarztpraxis
  en: paediatrician, pediatrician
  es: pediatra, pediatras
  fr: pédiatre
  ga: péidiatraí
  it: pediatra, pediatri di libera scelta
  nl: kinderarts, pediater
  pl: pediatra, pediatrzy
  see: paediatrics
  broader: medical specialist

optician:
  cs: optik
  da: optiker
  de: Optiker, Augenoptiker
  en: optician
  es: ?óptica
  fi: optikko
  fr: opticien
  ga: radharceolaí
  hr: optičar
  hu: látszerész
  it: ?ottico
  mt: optician
  nl: opticien
  pl: optyk
  pt: ótica
  ro: optician, optică medicală
  sk: optik
  sl: optik
  sv: optiker
  see: eye care, optometrist, spectacles

optometrist:
  de: Optometrist
  en: optometrist
  es: optometrista
  et: optometrist
  fr: optométriste
  it: optometrista
  lv: optometrists
  nl: optometrist
  pl: optometrysta
  see: optician, eye care, spectacles
  broader: health professional

orthodontist:
  bg: ортодонт
  de: Kieferorthopäde, Kieferorthopädie
  en: orthodontist, orthodontics
  es: ortodoncia
  fi: oikomishoito
  fr: orthodontiste, orthodontie
  hr: ortodont
  hu: fogszabályozás
  it: ortodonzia
  nl: orthodontist
  pl: ortodonta
  pt: ortodontia
  sl: ortodont
  sv: tandreglering
  see: dentist, teeth
  broader: dentist

oral health:
  de: Zahngesundheit, Mundgesundheit
  en: oral health, dental health
  es: salud bucodental
  fr: santé bucco-dentaire
  it: salute orale
  nl: mondgezondheid, mondzorg
  pl: zdrowie jamy ustnej
  see: dentist, teeth

paramedic:
  bg: парамедик
  cs: záchranář
  da: paramediciner
  de: Sanitäter, Notfallsanitäter
  en: paramedic
  es: técnico de emergencias sanitarias
  fi: ensihoitaja
  fr: ambulancier
  it: soccorritore
  nl: ambulancier
  pl: ratownik medyczny, ratownicy medyczni
  sk: záchranár
  sl: reševalec
  see: emergency medical service, emergency number
  broader: health professional

ambulance station:
  de: Rettungswache
  en: ambulance station
  es: base de ambulancias
  fr: poste d'ambulance
  hu: mentőállomás
  it: postazione 118
  nl: ambulancepost
  pl: stacja pogotowia
  see: emergency medical service

parapharmacy:
  de: Parapharmazie
  en: parapharmacy
  es: parafarmacia
  fr: parapharmacie
  it: parafarmacia, parafarmacie
  nl: parafarmacie
  pl: punkt apteczny
  see: pharmacy

medical supply store:
  de: Sanitätshaus
  en: medical supply store
  es: tienda de ortopedia
  fr: magasin de matériel médical
  it: negozio di articoli sanitari
  nl: thuiszorgwinkel
  pl: sklep medyczny

medicine consumption:
  de: Arzneimittelverbrauch, Medikamentenverbrauch
  en: medicine consumption, medication use
  es: consumo de medicamentos, consumo farmacéutico
  fr: consommation de médicaments
  it: consumo di farmaci
  nl: geneesmiddelengebruik, medicijngebruik
  pl: zużycie leków
  see: medicine

pharmaceutical spending:
  de: Arzneimittelausgaben
  en: pharmaceutical spending
  es: gasto farmacéutico
  fr: dépenses de médicaments
  it: spesa farmaceutica
  nl: geneesmiddelenuitgaven
  pl: wydatki na leki
  see: health expenditure, medicine prices
  broader: health expenditure

reimbursed medicines:
  de: erstattungsfähige Arzneimittel
  en: reimbursed medicines
  es: medicamentos financiados
  fr: médicaments remboursés
  it: farmaci rimborsabili
  nl: terugbetaalde geneesmiddelen
  pl: leki refundowane, refundacja leków
  ro: medicamente compensate
  see: medicine, medicine prices
  broader: medicine

over-the-counter medicine:
  de: rezeptfreie Arzneimittel
  en: over-the-counter medicine
  es: medicamentos sin receta
  fr: médicaments sans ordonnance
  it: farmaci da banco
  nl: zelfzorgmiddelen
  pl: leki bez recepty
  see: medicine
  broader: medicine

antidepressant:
  de: Antidepressiva
  en: antidepressant
  es: antidepresivos
  fr: antidépresseur
  it: antidepressivi
  nl: antidepressiva
  pl: leki przeciwdepresyjne
  broader: medicine

opioid:
  de: Opioide, Opiate
  en: opioid, opiates
  es: opioides, opiáceos
  fr: opioïdes, opiacés
  it: oppioidi, oppiacei
  nl: opioïden, opiaten
  pl: opioidy
  broader: medicine

heroin:
  de: Heroin
  en: heroin
  es: heroína
  fr: ?héroïne
  it: eroina
  nl: heroïne
  pl: heroina
  see: drug addict
  broader: illegal drugs

methadone:
  de: Methadon
  en: methadone
  es: metadona
  fr: méthadone
  it: metadone
  nl: methadon
  pl: metadon
  see: drug addict
  broader: opioid

addiction treatment:
  da: afvænning
  de: Suchthilfe
  el: απεξάρτηση
  en: addiction treatment, addiction services
  es: tratamiento de adicciones
  et: võõrutusravi
  fi: päihdehoito
  fr: addictologie
  it: servizi per le dipendenze, SERT, SerD
  lv: atkarību ārstēšana
  nl: verslavingszorg, drughulpverlening
  pl: leczenie uzależnień, odwyk
  sv: beroendevård
  see: addiction, addiction counselling, illegal drugs
  see it: dipendenze patologiche

addiction counselling:
  de: Suchtberatung, Drogenberatung
  en: addiction counselling
  es: atención a las adicciones
  fr: consultation en addictologie
  it: consulenza per le dipendenze
  nl: verslavingsadvies
  pl: poradnia uzależnień
  see: addiction treatment
  broader: counselling

smoking ban:
  de: Rauchverbot, rauchfrei
  en: smoking ban, smoke-free
  es: espacio sin humo
  fr: espace sans tabac
  it: divieto di fumo
  nl: rookverbod, rookvrij
  pl: zakaz palenia
  see: smoking

passive smoking:
  de: Passivrauchen
  en: passive smoking, second-hand smoke
  es: tabaquismo pasivo
  fr: tabagisme passif
  it: fumo passivo
  nl: meeroken
  pl: bierne palenie
  see: smoking
  broader: smoking

binge drinking:
  de: Rauschtrinken
  en: binge drinking
  es: consumo intensivo de alcohol
  fr: alcoolisation ponctuelle importante
  it: binge drinking
  nl: bingedrinken
  pl: upijanie się
  see: alcohol
  broader: alcohol

gluten-free:
  de: glutenfrei
  en: gluten-free
  es: sin gluten
  fr: sans gluten
  it: senza glutine
  nl: glutenvrij
  pl: bezglutenowy
  see: coeliac disease

school entry examination:
  de: Schuleingangsuntersuchung, Einschulungsuntersuchung
  en: school entry examination
  es: revisión médica escolar
  fr: visite médicale scolaire
  it: visita medica scolastica
  nl: medisch schoolonderzoek
  pl: bilans sześciolatka
  see: school health

foreign pupils:
  de: ausländische Schüler
  en: foreign pupils
  es: alumnos extranjeros
  fr: élèves étrangers
  it: alunni stranieri
  nl: buitenlandse leerlingen
  pl: uczniowie cudzoziemcy
  see: newcomer class
  see nl: anderstalige nieuwkomers
  broader: pupil

school starters:
  bg: първокласник, първокласници
  de: Schulanfänger, Einschulung, Erstklässler
  en: school starters, first graders
  es: alumnos de primero de primaria
  fi: ekaluokka
  fr: élèves de CP
  it: alunni di prima elementare, iscritti alla prima classe
  nl: eersteklassers
  pl: pierwszoklasiści
  see: pupil
  broader: pupil

year group:
  de: Klassenstufe, Jahrgangsstufe, Schulstufe
  en: year group, grade level
  es: nivel escolar
  fr: niveau de classe
  it: anno di corso
  nl: leerjaar, leerjaren
  pl: poziom klasy, rok studiów

grammar school:
  cs: gymnázium, gympl
  de: Gymnasium, Gymnasien, Gymnasiasten
  en: grammar school, academic secondary school
  es: bachillerato
  fr: lycée général
  hr: gimnazija
  hu: gimnázium, gimnáziumok
  it: liceo, licei
  nl: vwo, atheneum, algemeen secundair onderwijs, gymnasium
  pl: liceum, licea, liceum ogólnokształcące, licealiści, liceów, ogólniak
  sk: gymnázium, gympel, gymnázií
  sl: gimnazija
  see: secondary school
  broader: secondary school

upper secondary:
  de: Sekundarstufe II, Oberstufe
  en: upper secondary, sixth form
  es: secundaria postobligatoria
  fr: lycée, second cycle secondaire
  it: secondaria di secondo grado, scuole superiori
  nl: hoger secundair onderwijs, bovenbouw
  pl: szkoła ponadpodstawowa, szkoła ponadgimnazjalna
  see: secondary school
  broader: secondary school

comprehensive school:
  de: Gesamtschule, Gemeinschaftsschule
  en: comprehensive school
  es: escuela comprensiva
  fr: collège unique
  it: scuola unificata
  nl: brede scholengemeenschap
  pl: szkoła zintegrowana
  see: secondary school
  broader: secondary school

technical school:
  de: Fachoberschule, technische Schule
  en: technical school
  es: instituto técnico
  fr: lycée technologique
  it: istituto tecnico
  nl: technische school, technisch secundair onderwijs
  pl: technikum
  see: vocational school
  broader: vocational school

special school:
  bg: помощно училище
  cs: speciální škola
  da: specialskole
  de: Förderschule, Sonderschule
  el: ειδικό σχολείο
  en: special school
  es: centro de educación especial
  et: erikool, erikooli
  fi: erityiskoulu
  fr: établissement d'enseignement spécialisé
  ga: scoil speisialta
  it: scuola speciale
  lv: speciālā skola
  nl: buitengewoon onderwijs
  pl: szkoła specjalna
  sk: špeciálna škola
  sl: šola s prilagojenim programom, posebna šola
  sv: anpassad grundskola, särskola
  see: special needs education, inclusive education
  broader: school

international school:
  de: internationale Schule
  en: international school
  es: colegio internacional
  fr: école internationale
  it: scuola internazionale
  nl: internationale school
  pl: szkoła międzynarodowa
  broader: school

faith school:
  de: Bekenntnisschule, kirchliche Schule
  en: faith school
  es: colegio religioso
  fr: école confessionnelle
  it: scuola confessionale
  nl: bijzonder onderwijs
  pl: szkoła wyznaniowa
  see: Catholic school
  broader: school

Catholic school:
  de: katholische Schule
  en: Catholic school
  es: colegio católico
  fr: école catholique
  it: scuola cattolica
  nl: katholieke school
  pl: szkoła katolicka
  see: faith school
  broader: faith school

evening school:
  bg: вечерно училище
  cs: večerní škola
  de: Abendschule
  el: εσπερινό σχολείο
  en: evening school, night school
  es: enseñanza nocturna
  et: õhtukool
  fi: iltakoulu
  fr: cours du soir
  ga: scoil oíche
  hr: večernja škola
  hu: esti iskola
  it: scuola serale, corsi serali
  lt: vakarinė mokykla
  lv: vakarskola
  mt: skola ta' filgħaxija
  nl: avondschool, avondonderwijs
  pl: szkoła wieczorowa
  pt: ensino noturno
  ro: școală serală
  sk: večerná škola
  sl: večerna šola
  sv: kvällsskola
  see: adult education, retraining, university of the third age, adult education centre
  broader: adult education

rural school:
  de: Dorfschule
  en: rural school, village school
  es: escuela rural
  fr: école rurale
  it: scuola rurale
  nl: dorpsschool
  pl: szkoła wiejska
  broader: school

language school:
  de: Sprachschule
  en: language school
  es: escuela de idiomas, escuela oficial de idiomas
  fr: école de langues
  it: scuola di lingue
  nl: talenschool
  pl: szkoła językowa
  see: language course

school authority:
  de: Schulträger
  en: school authority, school board
  es: titularidad del centro
  fr: pouvoir organisateur
  it: ente gestore scolastico
  nl: schoolbestuur, inrichtende macht
  pl: organ prowadzący
  see: education office

education office:
  de: Schulamt
  en: education office
  es: delegación de educación
  fr: rectorat
  it: ufficio scolastico
  nl: onderwijsdienst
  pl: kuratorium oświaty
  see: school authority

school closure:
  de: Schulschließung
  en: school closure
  es: cierre de colegios
  fr: fermeture d'écoles
  it: chiusura scuole
  nl: schoolsluiting
  pl: likwidacja szkół

pupil-teacher ratio:
  de: Schüler-Lehrer-Relation, Betreuungsrelation, Betreuungsverhältnis
  en: pupil-teacher ratio, student-staff ratio
  es: alumnos por profesor, estudiantes por profesor
  fr: taux d'encadrement
  it: rapporto studenti docenti
  nl: leerling-leraarratio
  pl: uczniowie na nauczyciela
  see: class size

teacher shortage:
  da: lærermangel
  de: Lehrermangel, Lehrkräftemangel
  en: teacher shortage
  es: falta de profesores
  fi: opettajapula
  fr: pénurie d'enseignants
  hu: tanárhiány
  it: carenza di insegnanti
  nl: lerarentekort
  pl: brak nauczycieli
  sv: lärarbrist
  see: teacher
  broader: labour shortage

support teacher:
  bg: ресурсен учител
  de: Förderlehrer
  en: support teacher
  es: profesor de apoyo
  fr: enseignant spécialisé
  it: insegnante di sostegno
  nl: zorgleerkracht
  pl: nauczyciel wspomagający
  see: special needs education, teaching assistant
  broader: teacher

teaching assistant:
  de: Schulbegleiter
  en: teaching assistant
  es: auxiliar educativo
  fr: accompagnant d'élèves
  hr: asistent u nastavi
  it: assistente educativo
  nl: onderwijsassistent
  pl: asystent nauczyciela
  see: support teacher

lesson:
  de: Unterrichtsstunde, Schulstunde
  en: lesson, teaching hours
  es: horas lectivas, lección
  fr: leçon, heures de cours
  it: lezione, lezioni
  nl: lesuur, lesuren, lestijden
  pl: lekcja, godziny lekcyjne

homework:
  da: lektier
  de: Hausaufgaben
  en: homework
  es: deberes escolares
  fi: läksyt
  fr: devoirs scolaires
  hu: házi feladat
  it: compiti a casa
  nl: huiswerk
  pl: praca domowa
  see: homework help, tutoring

homework help:
  de: Hausaufgabenhilfe
  en: homework help
  es: ayuda con los deberes
  fr: aide aux devoirs
  it: aiuto compiti
  nl: huiswerkbegeleiding
  pl: pomoc w lekcjach
  see: homework, tutoring
  broader: tutoring

grade point average:
  de: Notendurchschnitt
  en: grade point average
  es: nota media
  fr: moyenne générale
  it: media voti
  nl: gemiddeld cijfer
  pl: średnia ocen
  see: school grades
  broader: school grades

exam results:
  de: Prüfungsergebnisse, Abiturergebnisse
  en: exam results, test scores
  es: resultados de exámenes
  fr: résultats aux examens, résultats d'examens
  ga: torthaí scrúduithe
  it: esiti esami, risultati esami
  mt: riżultati tal-eżamijiet
  nl: examenresultaten, examenuitslag
  pl: wyniki egzaminów
  ro: note la examen
  see: exam, school-leaving exam, entrance exam, school grades, standardised test
  broader: exam

exam dates:
  de: Prüfungstermine, Prüfungsplan
  en: exam dates, exam schedule
  es: calendario de exámenes
  fr: calendrier des examens
  it: appelli d'esame, calendario esami
  nl: examenrooster
  pl: terminy egzaminów
  see: exam
  see pl: sesja egzaminacyjna

standardised test:
  de: Vergleichsarbeiten, Schulleistungstest
  en: standardised test, national assessment
  es: evaluación de diagnóstico
  et: tasemetöö
  fr: évaluations nationales
  it: prove INVALSI, INVALSI
  nl: eindtoets, doorstroomtoets
  pl: egzamin ósmoklasisty
  pt: provas de aferição
  sv: nationella prov, nationellt prov
  see: exam results, exam, school-leaving exam, entrance exam, school grades
  broader: exam

learning difficulties:
  de: Lernschwierigkeiten, Lernbehinderung
  el: μαθησιακές δυσκολίες
  en: learning difficulties
  es: dificultades de aprendizaje
  fr: troubles de l'apprentissage
  it: disturbi dell'apprendimento
  nl: leerstoornis, leerproblemen
  pl: trudności w uczeniu się
  see: dyslexia

educational disadvantage:
  de: Bildungsbenachteiligung
  en: educational disadvantage
  es: desventaja educativa
  fr: désavantage scolaire
  it: povertà educativa
  nl: onderwijsachterstand, onderwijskansarmoede, indicatorleerlingen, achterstandsleerlingen
  pl: nierówności edukacyjne
  see: compensatory education
  broader: inequality

compensatory education:
  de: kompensatorische Erziehung
  en: compensatory education
  es: educación compensatoria
  fr: éducation prioritaire
  it: educazione compensativa
  nl: onderwijsachterstandenbeleid
  pl: edukacja wyrównawcza
  see: educational disadvantage

enrolment rate:
  de: Bildungsbeteiligung, Schulbesuchsquote
  en: enrolment rate
  es: tasa de escolarización
  fr: taux de scolarisation
  it: tasso di scolarità
  nl: onderwijsdeelname
  pl: współczynnik skolaryzacji, skolaryzacja
  see: enrolment

foreign language:
  bg: чужд език
  cs: cizí jazyk
  da: fremmedsprog
  de: Fremdsprache
  el: ξένη γλώσσα
  en: foreign language
  es: lengua extranjera, idioma extranjero
  et: võõrkeel
  fi: vieras kieli
  fr: langue étrangère, langue vivante
  ga: teanga iasachta
  hr: strani jezik
  hu: idegen nyelv
  it: lingua straniera, lingue straniere
  lt: užsienio kalba
  lv: svešvaloda
  mt: lingwa barranija
  nl: vreemde taal, vreemde talen
  pl: język obcy, języki obce
  pt: língua estrangeira
  ro: limbă străină
  sk: cudzí jazyk
  sl: tuji jezik
  sv: främmande språk
  see: language skills, language course, English course

language of instruction:
  de: Unterrichtssprache
  en: language of instruction
  es: lengua vehicular, idioma de impartición
  fr: langue d'enseignement
  it: lingua di insegnamento
  nl: onderwijstaal
  pl: język wykładowy

sex education:
  bg: сексуално образование
  cs: sexuální výchova
  de: Sexualerziehung, Sexualkunde
  en: sex education
  es: educación sexual
  fr: éducation sexuelle
  it: educazione sessuale
  nl: seksuele voorlichting
  pl: edukacja seksualna
  sk: sexuálna výchova
  see: reproductive health, contraception, abortion, assisted reproduction, infertility, condom, IVF

civic education:
  de: politische Bildung
  en: civic education, citizenship education
  es: educación para la ciudadanía
  fr: éducation civique
  it: educazione civica
  nl: burgerschapsonderwijs
  pl: edukacja obywatelska

distance learning:
  de: Fernstudium, Fernunterricht, Distanzunterricht
  en: distance learning, distance education
  es: educación a distancia, enseñanza no presencial
  fr: enseignement à distance
  it: didattica a distanza
  nl: afstandsonderwijs
  pl: nauczanie zdalne, kształcenie na odległość
  see: e-learning
  broader: e-learning

apprentice:
  de: Auszubildende, Azubi, Lehrling
  el: μαθητευόμενος
  en: apprentice, apprenticeship
  es: aprendiz
  fr: apprenti
  it: apprendista, apprendistato
  mt: apprentice
  nl: leerjongen, leercontract
  pl: praktyczna nauka zawodu
  see: vocational training, internship, apprenticeship, vocational school, higher vocational education, training place
  broader: vocational training
  see nl: duaal leren
  see pl: młodociany pracownik

training place:
  de: Ausbildungsplatz, Ausbildungsplätze, Lehrstelle
  en: training place, apprenticeship place
  es: plaza de aprendiz
  fr: place d'apprentissage
  it: posto di apprendistato
  nl: leerwerkplek, leerbaan
  pl: miejsce nauki zawodu
  see: apprentice
  broader: apprenticeship

training provider:
  de: Bildungsträger, Bildungsanbieter
  en: training provider
  es: centro de formación, entidad de formación
  fr: organisme de formation
  it: ente di formazione
  nl: opleidingsverstrekker, opleidingscentrum
  pl: instytucja szkoleniowa

credit transfer:
  de: Anrechnung von Studienleistungen
  en: credit transfer, credit recognition
  es: reconocimiento de créditos, convalidación
  fr: validation des acquis
  it: riconoscimento crediti
  nl: vrijstelling studiepunten
  pl: przenoszenie punktów ECTS
  see: academic credits

highly educated:
  de: Akademiker, Hochqualifizierte
  en: highly educated, tertiary educated
  es: población con estudios superiores
  fr: diplômés du supérieur
  it: istruzione terziaria
  nl: hoogopgeleiden, hooggeschoolden
  pl: wykształcenie wyższe
  see: education level
  broader: education level

low-skilled:
  de: Geringqualifizierte
  en: low-skilled, low educated
  es: baja cualificación
  fr: peu qualifiés
  it: bassa istruzione
  nl: laagopgeleiden, laaggeschoolden
  pl: niskie kwalifikacje
  see: education level
  broader: education level

university of applied sciences:
  da: professionshøjskole
  de: Fachhochschule, FH
  en: university of applied sciences
  es: universidad de ciencias aplicadas
  et: rakenduskõrgkool
  fi: ammattikorkeakoulu, AMK
  fr: haute école
  hr: veleučilište
  it: università di scienze applicate
  nl: hogeschool, hogescholen, hbo
  pl: uczelnia zawodowa
  pt: politécnico
  see: university, faculty, campus
  broader: university

private university:
  de: Privatuniversität, private Hochschule
  en: private university
  es: universidad privada
  fr: université privée
  it: università privata, università non statale
  nl: particuliere universiteit
  pl: uczelnia niepubliczna
  see: university
  broader: university

public university:
  de: staatliche Hochschule
  en: public university
  es: universidad pública
  fr: université publique
  it: università statale
  nl: openbare universiteit
  pl: uczelnia publiczna
  see: university
  broader: university

engineering school:
  de: Ingenieurschule
  en: engineering school
  es: escuela de ingeniería
  fr: école d'ingénieurs
  it: scuola di ingegneria
  nl: ingenieursopleiding
  pl: studia inżynierskie
  see: technical university
  broader: university

business school:
  de: Wirtschaftshochschule
  en: business school
  es: escuela de negocios
  fr: école de commerce
  it: business school
  nl: handelshogeschool
  pl: szkoła biznesu
  broader: university

university department:
  de: Hochschulinstitut
  en: university department, academic department
  es: departamento universitario
  fr: département universitaire
  it: dipartimenti universitari, ?dipartimento
  nl: vakgroep
  pl: ?katedra, katedry uczelni
  see: faculty
  see de: Lehrstuhl

dean:
  de: Dekan
  en: dean
  es: decano
  fr: doyen
  it: preside di facoltà
  nl: decaan
  pl: dziekan
  see: dean's office
  broader: university staff

dean's office:
  de: Dekanat
  en: dean's office
  es: decanato
  fr: décanat
  it: presidenza di facoltà
  nl: decanaat
  pl: dziekanat
  see: dean

academic senate:
  de: akademischer Senat
  en: academic senate
  es: claustro universitario
  fr: conseil académique
  it: senato accademico
  nl: academische raad
  pl: senat uczelni

university staff:
  de: Hochschulpersonal, Unimitarbeiter, Uni Personal, Universitätspersonal
  en: university staff
  es: personal universitario
  fr: personnel universitaire
  it: personale universitario, personale di ateneo
  nl: universitair personeel
  pl: pracownicy uczelni
  see: academic staff

research staff:
  de: Forschungspersonal, wissenschaftliche Mitarbeiter, wissenschaftliches Personal
  en: research staff, R&D personnel
  es: personal investigador, personal de investigación
  fr: personnel de recherche
  it: personale di ricerca, addetti alla ricerca
  nl: onderzoekspersoneel, wetenschappelijk personeel
  pl: pracownicy naukowi, personel badawczy
  see: scientist, academic staff
  broader: scientist

associate professor:
  de: außerordentlicher Professor
  en: associate professor, senior lecturer
  es: profesor titular
  fr: maître de conférences
  it: professore associato
  nl: hoofddocent
  pl: profesor nadzwyczajny
  see: academic staff
  broader: academic staff

visiting professor:
  de: Gastprofessor
  en: visiting professor
  es: profesor visitante
  fr: professeur invité
  it: visiting professor
  nl: gasthoogleraar, gastdocent
  pl: profesor wizytujący
  see: visiting researcher
  broader: university staff

visiting researcher:
  de: Gastwissenschaftler
  en: visiting researcher
  es: investigador visitante
  fr: chercheur invité
  it: ricercatore ospite
  nl: gastonderzoeker
  pl: naukowiec wizytujący
  see: visiting professor
  broader: scientist

adjunct lecturer:
  de: Lehrbeauftragte
  en: adjunct lecturer
  es: profesor asociado
  fr: chargé de cours, enseignant vacataire
  it: docente a contratto
  nl: praktijkdocent
  pl: wykładowca zewnętrzny
  see: academic staff
  broader: academic staff

emeritus:
  de: Emeritus, emeritiert
  en: emeritus
  es: emérito
  fr: émérite
  it: emerito
  nl: emeritus
  pl: profesor emerytowany

habilitation:
  de: Habilitation
  en: habilitation
  es: acreditación del profesorado
  fr: habilitation à diriger des recherches
  it: abilitazione scientifica
  nl: habilitatie
  pl: habilitacja

research fellowship:
  de: Forschungsstipendium
  en: research fellowship, research fellow
  es: beca de investigación
  fr: bourse de recherche
  it: assegni di ricerca, assegnisti
  nl: onderzoeksbeurs
  pl: stypendium naukowe
  see: research funding, doctoral student
  broader: research funding

staff mobility:
  de: Dozentenmobilität, Personalmobilität
  en: staff mobility, teaching mobility
  es: movilidad del personal, movilidad del profesorado
  fr: mobilité des enseignants
  it: mobilità docenti
  nl: docentenmobiliteit
  pl: mobilność pracowników
  see: academic staff

incoming students:
  de: Gaststudierende, Gaststudenten, Incoming Studenten, Incomings
  en: incoming students
  es: estudiantes entrantes, movilidad entrante, movilidad de entrada, estudiantes recibidos
  fr: mobilité entrante
  it: studenti in entrata, mobilità in ingresso, incoming
  nl: inkomende studenten
  pl: studenci przyjeżdżający
  see: student exchange, international student, Erasmus
  broader: student exchange

outgoing students:
  de: Outgoing-Studierende, Outgoing, Outgoings
  en: outgoing students
  es: estudiantes salientes, movilidad saliente, movilidad de salida, estudiantes enviados
  fr: mobilité sortante
  it: studenti in uscita, mobilità in uscita, outgoing
  nl: uitgaande studenten
  pl: studenci wyjeżdżający, wyjazdy studentów
  see: student exchange, Erasmus
  broader: student exchange

partner university:
  de: Partnerhochschule, Partneruniversität
  en: partner university
  es: universidad socia
  fr: université partenaire
  it: università partner
  nl: partneruniversiteit
  pl: uczelnia partnerska
  see: student exchange

university applicants:
  de: Studienbewerber, Studienbewerbungen, Studienplatzbewerber, Bewerber Uni
  en: university applicants, university applications
  es: preinscripción, demanda universitaria, preinscritos, solicitudes de preinscripción, solicitudes de admisión, preinscripción universitaria
  fr: candidatures étudiantes
  it: preiscrizioni, domande di ammissione
  nl: studieaanmeldingen
  pl: kandydaci na studia, rekrutacja na studia, kandydatów na studia, chętni na studia
  see: school enrolment, university admission
  see fr: Parcoursup

part-time study:
  de: Teilzeitstudium, berufsbegleitendes Studium
  en: part-time study
  es: estudios a tiempo parcial
  fr: études à temps partiel
  it: studenti part-time
  nl: deeltijdstudie, deeltijdopleiding
  pl: studia niestacjonarne, studia zaoczne

full-time study:
  de: Vollzeitstudium
  en: full-time study
  es: estudios a tiempo completo
  fr: études à temps plein
  it: studenti a tempo pieno
  nl: voltijdopleiding
  pl: studia stacjonarne, studia dzienne

long-term students:
  de: Langzeitstudierende, Langzeitstudenten
  en: long-term students
  es: estudiantes rezagados
  fr: étudiants en retard
  it: fuori corso, fuoricorso
  nl: langstudeerders
  pl: studenci przedłużający studia
  see: length of studies
  broader: student

change of course:
  de: Studienfachwechsel, Fachwechsel, Studiengangwechsel, Studienwechsel
  en: change of course
  es: cambio de estudio
  fr: réorientation
  it: passaggi di corso
  nl: studieswitch
  pl: zmiana kierunku studiów, zmiana kierunku
  see: university transfer

university transfer:
  de: Hochschulwechsel
  en: university transfer
  es: traslado de expediente
  fr: transfert universitaire
  it: trasferimento di ateneo
  nl: overstap naar andere universiteit
  pl: zmiana uczelni
  see: change of course

elective course:
  de: Wahlfach, Wahlpflichtfach
  en: elective course, optional subject
  es: asignatura optativa
  fr: matière optionnelle
  it: insegnamento a scelta
  nl: keuzevak
  pl: przedmiot fakultatywny, przedmioty obieralne, przedmioty do wyboru
  see: taught subject
  broader: taught subject

final project:
  de: Studienabschlussarbeit
  en: final project
  es: trabajo fin de estudios
  fr: mémoire de fin d'études
  it: tesi di laurea
  nl: afstudeerscriptie
  pl: projekt dyplomowy
  see: thesis, bachelor's thesis, master's thesis
  broader: thesis

bachelor's thesis:
  de: Bachelorarbeit
  en: bachelor's thesis
  es: trabajo fin de grado, TFG
  fr: mémoire de licence
  it: tesi triennale
  nl: bachelorproef
  pl: praca licencjacka
  see: final project, master's thesis

master's thesis:
  de: Masterarbeit
  en: master's thesis
  es: trabajo fin de máster, TFM
  et: magistritöö
  fi: gradu
  fr: mémoire de master
  it: tesi magistrale
  lt: magistro darbas
  lv: maģistra darbs
  nl: masterproef
  pl: praca magisterska
  see: final project, scientific publication, academic journal, doctorate, dissertation, thesis, bachelor's thesis

thesis supervisor:
  de: Doktorvater
  en: thesis supervisor, doctoral supervisor
  es: director de tesis
  fr: directeur de thèse
  it: relatore di tesi
  nl: ?promotor, scriptiebegeleider
  pl: promotor pracy, promotorzy
  see: thesis

doctoral school:
  de: Graduiertenschule, Graduiertenkolleg
  en: doctoral school, graduate school
  es: escuela de doctorado
  fr: école doctorale
  it: scuola di dottorato
  nl: doctoraatsschool
  pl: szkoła doktorska
  see: doctorate

final grade:
  de: Abschlussnote
  en: final grade, degree classification
  es: nota final, nota del expediente
  fr: note finale
  it: voto di laurea
  nl: eindcijfer
  pl: ocena końcowa
  broader: school grades

alumni:
  de: Alumni
  en: alumni, former students
  es: antiguos alumnos
  fr: anciens élèves
  it: ex studenti, alumni
  nl: alumni, oud-studenten
  pl: byli studenci
  see: graduate
  broader: graduate

student satisfaction:
  de: Studierendenzufriedenheit, Studentenzufriedenheit
  en: student satisfaction
  es: satisfacción del alumnado, satisfacción de los estudiantes
  fr: satisfaction des étudiants
  it: opinione degli studenti, soddisfazione studenti
  nl: studenttevredenheid
  pl: satysfakcja studentów, zadowolenie studentów
  see: teaching evaluation, student survey

student survey:
  de: Studierendenbefragung, Studentenbefragung
  en: student survey
  es: encuesta a estudiantes
  fr: enquête étudiante
  it: questionari studenti
  nl: studentenenquête
  pl: ankieta studencka
  see: student satisfaction
  broader: survey

student loan:
  da: studielån
  de: Studienkredit, Studiendarlehen
  en: student loan
  es: préstamo estudiantil
  fi: opintolaina
  fr: prêt étudiant
  hu: diákhitel
  it: prestito d'onore
  lv: studiju kredīts
  nl: studielening
  pl: kredyt studencki
  sv: studielån
  see: scholarship, student debt, student financial aid, Erasmus
  broader: student financial aid

student debt:
  de: Studienschulden
  en: student debt
  es: deuda estudiantil
  fr: dette étudiante
  it: debito studentesco
  nl: studieschuld
  pl: zadłużenie studentów
  see: student loan
  broader: debt

scholarship holder:
  de: Stipendiat
  en: scholarship holder, grant holder
  es: becario
  fr: boursier
  it: borsista
  nl: beursstudent, bursaal
  pl: stypendysta, stypendyści
  see: scholarship

fee waiver:
  de: Studiengebührenbefreiung
  en: fee waiver, tuition waiver
  es: exención de matrícula
  fr: exonération des droits d'inscription
  it: esonero tasse, esoneri tasse, esonero totale, no tax area
  nl: vrijstelling collegegeld
  pl: zwolnienie z czesnego, zwolnienia z czesnego
  see: tuition fee
  broader: student financial aid

university canteen:
  de: Mensa, Mensen
  en: university canteen, student restaurant
  es: comedor universitario
  fr: restaurant universitaire
  it: mensa universitaria, mense universitarie
  nl: studentenrestaurant
  pl: stołówka studencka
  see: school meals, student services

student association:
  de: Studentenverein, Hochschulgruppe
  en: student association, student society
  es: asociación de estudiantes
  fr: association étudiante
  it: associazioni studentesche
  nl: studentenvereniging
  pl: organizacja studencka
  broader: association
  see pl: koło naukowe

student card:
  de: Studierendenausweis, Studentenausweis
  en: student card, student ID
  es: carné de estudiante, tarjeta universitaria
  fr: carte d'étudiant
  it: carta dello studente
  nl: studentenkaart
  pl: legitymacja studencka
  pt: cartão de estudante
  ro: card de student
  see: discount card

student counselling:
  de: Studienberatung
  en: student counselling, academic advising
  es: orientación universitaria, tutorías
  fr: orientation des étudiants
  it: tutorato, orientamento universitario
  nl: studiebegeleiding, studieadvies
  pl: doradztwo dla studentów
  broader: counselling

university sport:
  de: Hochschulsport
  en: university sport
  es: deporte universitario
  fr: sport universitaire
  it: sport universitario
  nl: studentensport
  pl: sport akademicki
  broader: sport

university ranking:
  de: Hochschulranking
  en: university ranking
  es: ranking de universidades
  fr: classement des universités
  it: classifica università
  nl: universiteitsranking
  pl: ranking uczelni
  broader: ranking

academic calendar:
  de: Semestertermine, Vorlesungszeit
  en: academic calendar
  es: calendario académico
  fr: calendrier universitaire
  it: calendario accademico
  nl: academische kalender
  pl: kalendarz akademicki
  see: semester break

semester break:
  de: Semesterferien
  en: semester break
  es: vacaciones universitarias
  fr: vacances universitaires
  it: pausa tra semestri
  nl: semestervakantie
  pl: przerwa semestralna
  see: academic calendar

plagiarism:
  bg: плагиатство, плагиат
  cs: plagiát, plagiátorství, plagiátu
  da: plagiat
  de: Plagiat
  el: λογοκλοπή
  en: plagiarism
  es: plagio
  et: plagiaat, plagiaadi
  fi: plagiointi, plagioinnin
  fr: plagiat
  ga: bradaíl liteartha
  hr: plagijat
  hu: plágium, plágiumok
  it: plagio
  lt: plagiatas
  lv: plaģiāts
  mt: plaġjariżmu
  nl: plagiaat
  pl: plagiat
  pt: plágio
  ro: plagiat
  sk: plagiát, plagiátorstvo
  sl: plagiat, plagiatorstvo
  sv: plagiering, plagiat
  see: plagiarism detection, counterfeit

research output:
  de: Forschungsleistung, Forschungsoutput
  en: research output, scientific output
  es: producción científica
  fr: production scientifique
  it: produzione scientifica, prodotti della ricerca
  nl: onderzoeksoutput
  pl: dorobek naukowy
  see: scientific publication

research spending:
  de: Forschungsausgaben, FuE-Ausgaben
  en: research spending, R&D expenditure
  es: gasto en I+D
  fr: dépenses de recherche
  it: spesa per ricerca
  nl: onderzoeksuitgaven, R&D-uitgaven
  pl: nakłady na badania
  see: research funding

research area:
  de: Forschungsgebiet, Forschungsschwerpunkt
  en: research area, research field
  es: línea de investigación, área de conocimiento
  fr: domaine de recherche
  it: settore scientifico disciplinare, area di ricerca
  nl: onderzoeksdomein
  pl: dyscyplina naukowa

research contract:
  de: Auftragsforschung
  en: research contract, contract research
  es: contrato de investigación, artículo 83
  fr: contrat de recherche
  it: contratti di ricerca, conto terzi
  nl: contractonderzoek
  pl: badania zlecone
  broader: contract

research evaluation:
  de: Forschungsevaluation
  en: research evaluation, research assessment
  es: evaluación de la investigación
  fr: évaluation de la recherche
  it: valutazione della ricerca, VQR
  nl: onderzoeksevaluatie
  pl: ewaluacja działalności naukowej
  see es: sexenios
  broader: evaluation

academic journal:
  bg: научно списание
  cs: vědecký časopis
  de: Fachzeitschrift
  en: academic journal, scientific journal
  es: revista científica
  fr: revue scientifique
  it: rivista scientifica
  nl: wetenschappelijk tijdschrift
  pl: czasopismo naukowe
  pt: revista científica
  ro: revistă științifică
  see: scientific publication, doctorate, dissertation, thesis, master's thesis
  broader: scientific publication

citations:
  de: Zitationen, Zitierungen
  en: citations, citation count
  es: citas bibliográficas
  fr: citations
  it: citazioni
  nl: citaties
  pl: cytowania
  see: bibliometrics
  broader: bibliometrics

publication fees:
  de: Publikationsgebühren, Publikationskosten
  en: publication fees, article processing charges
  es: costes de publicación
  fr: frais de publication
  it: costi di pubblicazione
  nl: publicatiekosten
  pl: opłaty publikacyjne
  see: open science

science communication:
  de: Wissenschaftskommunikation
  en: science communication, science outreach
  es: divulgación científica
  fr: culture scientifique
  it: divulgazione scientifica
  nl: wetenschapscommunicatie
  pl: popularyzacja nauki

STEM subjects:
  de: MINT, MINT-Fächer
  en: STEM subjects
  es: disciplinas STEM
  fr: disciplines STEM
  it: discipline STEM
  nl: bètatechniek
  pl: kierunki ścisłe

law studies:
  de: Rechtswissenschaft, Jurastudium, Jurastudenten, Jura
  en: law studies, law degree
  es: grado en derecho
  fr: études de droit
  it: laurea in giurisprudenza
  nl: rechtsgeleerdheid
  pl: studia prawnicze

health sciences:
  de: Gesundheitswissenschaften
  en: health sciences
  es: ciencias de la salud
  fr: sciences de la santé
  it: scienze della salute
  nl: gezondheidswetenschappen
  pl: nauki o zdrowiu
  see it: professioni sanitarie

political science:
  bg: политология
  cs: politologie
  de: Politikwissenschaft
  en: political science
  es: ciencias políticas
  fr: science politique, sciences politiques
  hr: politologija
  it: scienze politiche
  nl: politicologie
  pl: politologia
  pt: ciências políticas
  ro: științe politice
  sk: politológia, politológií
  sl: politologija
  see: social sciences, sociology
  broader: social sciences

daughter:
  de: Tochter, Töchter
  en: daughter
  es: hija
  fr: ?fille
  it: figlia
  nl: dochter
  pl: córka

relatives:
  de: Angehörige, Verwandte
  en: relatives, kinship
  es: parientes, parentesco
  fr: parenté
  it: parenti, parentela
  nl: familieleden, verwanten
  pl: krewni, pokrewieństwo
  see: family

adolescents:
  de: Heranwachsende, Teenager
  en: adolescents, teenager, teens, adolescence
  es: adolescentes, adolescencia
  fr: adolescents, ados
  it: adolescenti, adolescenza
  nl: tieners, adolescenten
  pl: nastolatki, nastolatkowie
  see: young people
  broader: young people

birth cohort:
  de: Geburtskohorte, Alterskohorte
  en: birth cohort, cohort
  es: cohorte
  fr: cohorte
  it: coorte
  nl: geboortecohort, cohort
  pl: kohorta
  see: date of birth

birthday:
  de: Geburtstag
  en: birthday
  es: cumpleaños
  fi: syntymäpäivä
  fr: anniversaire de naissance
  it: compleanno
  nl: verjaardag
  pl: urodziny
  see: date of birth

wedding anniversary:
  de: Ehejubiläum, Ehejubiläen
  en: wedding anniversary
  es: aniversario de boda
  fr: anniversaire de mariage
  it: anniversario di matrimonio
  nl: huwelijksjubileum
  pl: jubileusz małżeński
  see: golden wedding

golden wedding:
  de: goldene Hochzeit
  en: golden wedding
  es: bodas de oro
  fr: noces d'or
  it: nozze d'oro
  nl: gouden bruiloft
  pl: złote gody
  see: wedding anniversary
  broader: wedding anniversary

remarriage:
  de: Wiederheirat
  en: remarriage
  es: segundas nupcias
  fr: remariage
  it: seconde nozze
  nl: hertrouwen
  pl: małżeństwa powtórne
  see: marriage
  broader: marriage

forced marriage:
  de: Zwangsheirat, Zwangsehe
  en: forced marriage
  es: matrimonio forzado
  fr: mariage forcé
  it: matrimonio forzato
  nl: gedwongen huwelijk
  pl: przymusowe małżeństwo
  broader: marriage

marital property regime:
  de: Güterstand
  en: marital property regime
  es: régimen económico matrimonial
  fr: régime matrimonial
  it: regime patrimoniale
  nl: huwelijksvermogensstelsel
  pl: ustrój majątkowy małżeński
  see: prenuptial agreement

prenuptial agreement:
  de: Ehevertrag
  en: prenuptial agreement
  es: capitulaciones matrimoniales
  fr: contrat de mariage
  it: convenzione matrimoniale
  nl: huwelijkscontract
  pl: intercyza
  see: marital property regime
  broader: contract

same-sex couple:
  de: gleichgeschlechtliche Paare
  en: same-sex couple
  es: parejas del mismo sexo
  fr: couples de même sexe
  it: coppie omosessuali
  nl: paren van gelijk geslacht
  pl: pary jednopłciowe
  see: same-sex marriage
  broader: couple

childbearing age:
  de: gebärfähiges Alter
  en: childbearing age
  es: edad fértil
  fr: âge de procréer
  it: età feconda
  nl: vruchtbare leeftijd
  pl: wiek rozrodczy
  see: fertility

first child:
  de: erstes Kind, Erstgeborene
  en: first child, firstborn
  es: primer hijo
  fr: premier enfant
  it: primo figlio
  nl: eerste kind
  pl: pierwsze dziecko
  see: birth order

school age:
  de: Schulalter, schulpflichtig
  en: school age
  es: edad escolar
  fr: âge scolaire
  it: età scolare
  nl: schoolgaande leeftijd, leerplichtigen
  pl: wiek szkolny

native population:
  de: Einheimische
  en: native population, native-born
  es: autóctonos
  fr: autochtones
  it: autoctoni
  nl: autochtonen
  pl: ludność rodzima
  broader: population

second generation:
  da: efterkommere
  de: zweite Generation
  en: second generation
  es: segunda generación
  fr: descendants d'immigrés
  it: seconde generazioni
  nl: tweede generatie
  pl: drugie pokolenie
  see: migration background
  broader: migration background

new residents:
  de: Neubürger, Zuzüge, Zugezogene
  en: new residents
  es: nuevos residentes
  fr: nouveaux arrivants
  it: nuovi residenti
  nl: nieuwe inwoners
  pl: nowi mieszkańcy
  see: change of residence
  broader: change of residence

rural population:
  bg: селско население
  cs: venkovské obyvatelstvo
  da: landbefolkning
  de: Landbevölkerung
  el: αγροτικός πληθυσμός
  en: rural population
  es: población rural
  et: maarahvastik
  fi: maaseutuväestö
  fr: population rurale
  ga: daonra tuaithe
  hr: ruralno stanovništvo
  hu: vidéki népesség
  it: popolazione rurale
  lt: kaimo gyventojai
  lv: lauku iedzīvotāji
  nl: plattelandsbevolking
  pl: ludność wiejska
  pt: população rural
  ro: populație rurală
  sk: vidiecke obyvateľstvo
  sl: podeželsko prebivalstvo
  sv: landsbygdsbefolkning
  see: urbanisation, urban population, depopulation
  broader: population

urban population:
  bg: градско население
  cs: městské obyvatelstvo
  da: bybefolkning
  de: Stadtbevölkerung
  el: αστικός πληθυσμός
  en: urban population
  es: población urbana
  et: linnarahvastik
  fi: kaupunkiväestö
  fr: population urbaine
  ga: daonra uirbeach
  hr: gradsko stanovništvo
  hu: városi népesség
  it: popolazione urbana
  lt: miesto gyventojai
  lv: pilsētu iedzīvotāji
  mt: popolazzjoni urbana
  nl: stedelijke bevolking
  pl: ludność miejska
  pt: população urbana
  ro: populație urbană
  sk: mestské obyvateľstvo
  sl: mestno prebivalstvo
  sv: tätortsbefolkning
  see: urbanisation, rural population, depopulation
  broader: population

rural exodus:
  de: Landflucht
  en: rural exodus
  es: éxodo rural
  fr: exode rural
  it: esodo rurale
  nl: plattelandsvlucht
  pl: odpływ ludności wiejskiej
  see: depopulation
  broader: migration

seasonal population:
  de: saisonale Bevölkerung
  en: seasonal population
  es: población estacional, población flotante
  fr: population saisonnière
  it: popolazione stagionale
  nl: seizoensbevolking
  pl: ludność sezonowa
  broader: population

population grid:
  de: Bevölkerungsraster, Einwohnerraster
  en: population grid
  es: malla de población
  fr: population carroyée
  it: griglia di popolazione
  nl: bevolkingsraster
  pl: siatka ludności
  see: population density, statistical grid
  broader: population

institutional household:
  de: Anstaltshaushalt
  en: institutional household, collective household
  es: establecimientos colectivos
  fr: ménage collectif
  it: convivenze anagrafiche
  nl: institutioneel huishouden, collectief huishouden
  pl: gospodarstwo zbiorowe
  broader: household

household forecast:
  de: Haushaltsprognose
  en: household forecast, household projection
  es: proyección de hogares
  fr: projection de ménages
  it: previsioni delle famiglie
  nl: huishoudensprognose, huishoudensvooruitzichten
  pl: prognoza gospodarstw domowych
  see: population forecast

labour migration:
  de: Arbeitsmigration, Erwerbsmigration
  en: labour migration
  es: migración laboral
  fr: migration de travail
  it: migrazione per lavoro
  nl: arbeidsmigratie
  pl: migracja zarobkowa
  see: foreign worker
  broader: migration

international migration:
  de: Außenwanderung
  en: international migration
  es: migraciones exteriores
  fr: migrations internationales
  it: migrazioni internazionali
  nl: buitenlandse migratie, internationale migratie
  pl: migracje zagraniczne
  see: migration
  broader: migration

voluntary return:
  de: freiwillige Rückkehr
  en: voluntary return
  es: retorno voluntario
  fr: retour volontaire
  it: rimpatrio volontario
  nl: vrijwillige terugkeer
  pl: dobrowolny powrót
  see: return migration
  broader: return migration

resettlement:
  de: Neuansiedlung von Flüchtlingen
  en: resettlement
  es: reasentamiento
  fr: réinstallation
  it: reinsediamento
  nl: hervestiging
  pl: przesiedlenie
  see: refugee

repatriates:
  de: Spätaussiedler, Aussiedler
  en: repatriates, repatriation
  es: repatriados
  fr: rapatriés
  it: rimpatriati
  nl: repatrianten
  pl: repatrianci, repatriacja
  broader: immigration

recognised refugees:
  de: anerkannte Flüchtlinge, Schutzberechtigte
  en: recognised refugees, refugee status
  es: estatuto de refugiado
  fr: statut de réfugié
  it: status di rifugiato
  nl: statushouders, erkende vluchtelingen, vergunninghouders
  pl: status uchodźcy
  see: refugee
  broader: refugee

immigration office:
  de: Ausländerbehörde, Ausländeramt
  en: immigration office
  es: oficina de extranjería
  fr: service des étrangers
  it: ufficio immigrazione
  nl: vreemdelingendienst, vreemdelingenzaken
  pl: urząd do spraw cudzoziemców

immigration detention:
  de: Abschiebehaft
  en: immigration detention
  es: internamiento de extranjeros
  fr: rétention administrative
  it: trattenimento stranieri
  nl: vreemdelingenbewaring
  pl: detencja cudzoziemców
  see: deportation

cultural mediator:
  de: Integrationslotse, Kulturmittler
  en: cultural mediator
  es: mediador intercultural
  fr: médiateur interculturel
  it: mediatore culturale
  nl: intercultureel bemiddelaar
  pl: mediator międzykulturowy

place of death:
  de: Sterbeort
  en: place of death
  es: lugar de defunción
  fr: lieu de décès
  it: luogo del decesso
  nl: plaats van overlijden
  pl: miejsce zgonu
  see: death

violent death:
  de: gewaltsamer Tod
  en: violent death, external causes
  es: muerte violenta, causas externas
  fr: mort violente
  it: morte violenta
  nl: niet-natuurlijke dood
  pl: zgony gwałtowne
  see: cause of death
  broader: cause of death

cot death:
  de: plötzlicher Kindstod
  en: cot death, sudden infant death
  es: muerte súbita del lactante
  fr: mort subite du nourrisson
  it: morte in culla
  nl: wiegendood
  pl: śmierć łóżeczkowa
  see: infant mortality
  broader: infant mortality

bereavement:
  de: Trauer
  en: bereavement, grief
  es: ?duelo
  fr: deuil
  it: lutto
  nl: rouwverwerking
  pl: żałoba
  see de: Trauerbegleitung

family mediation:
  de: Familienmediation
  en: family mediation
  es: mediación familiar
  fr: médiation familiale
  it: mediazione familiare
  nl: familiebemiddeling
  pl: mediacja rodzinna
  see: child contact centre
  broader: mediation

child contact centre:
  de: begleiteter Umgang
  en: child contact centre
  es: punto de encuentro familiar, puntos de encuentro familiar
  fr: espace de rencontre
  it: spazio neutro
  nl: omgangshuis
  pl: kontakty nadzorowane
  see: family mediation

marriage counselling:
  de: Eheberatung, Paarberatung
  en: marriage counselling, couples therapy
  es: terapia de pareja
  fr: conseil conjugal
  it: terapia di coppia
  nl: relatietherapie
  pl: poradnictwo małżeńskie
  broader: counselling

pregnancy counselling:
  de: Schwangerschaftsberatung, Schwangerenberatung
  en: pregnancy counselling
  es: asesoramiento en el embarazo
  fr: accompagnement de la grossesse
  it: consulenza in gravidanza
  nl: zwangerschapsbegeleiding
  pl: poradnictwo dla ciężarnych
  see: pregnancy
  broader: counselling

intercountry adoption:
  de: Auslandsadoption
  en: intercountry adoption, international adoption
  es: adopción internacional
  fr: adoption internationale
  it: adozione internazionale
  nl: interlandelijke adoptie
  pl: adopcja zagraniczna
  see: adoption of children
  broader: adoption of children

children in care:
  da: anbragte børn
  de: Inobhutnahme, Fremdunterbringung
  en: children in care, looked-after children
  es: menores tutelados
  fr: enfants placés
  it: minori fuori famiglia
  nl: uithuisplaatsing
  pl: dzieci w pieczy zastępczej
  see: foster care, children's home, child protection
  broader: child protection

childcare subsidy:
  de: Kinderbetreuungszuschuss
  en: childcare subsidy, childcare allowance
  es: cheque guardería
  fr: aide à la garde
  it: bonus nido
  nl: kinderopvangtoeslag
  pl: dofinansowanie żłobka
  see: nursery fees
  broader: family benefits

childcare coverage:
  de: Betreuungsquote
  en: childcare coverage
  es: cobertura de guarderías
  fr: couverture petite enfance
  it: copertura asili nido
  nl: dekkingsgraad kinderopvang
  pl: użłobkowienie
  see: childcare places

workplace nursery:
  de: Betriebskita, Betriebskindergarten
  en: workplace nursery
  es: guardería de empresa
  fr: crèche d'entreprise
  it: nido aziendale
  nl: bedrijfscrèche
  pl: żłobek przyzakładowy
  see: crèche
  broader: crèche

playgroup:
  de: Spielgruppe, Krabbelgruppe
  en: playgroup
  es: grupo de juego
  fr: lieu d'accueil enfants-parents
  it: spazio gioco
  nl: peuterspeelzaal
  pl: grupa zabawowa

senior card:
  de: Seniorenpass, Seniorenausweis
  en: senior card
  es: tarjeta de mayores
  fr: carte senior
  it: carta d'argento
  nl: seniorenpas
  pl: karta seniora
  broader: discount card

elder abuse:
  de: Gewalt gegen Ältere
  en: elder abuse
  es: maltrato a mayores
  fr: maltraitance des aînés
  it: maltrattamento anziani
  nl: ouderenmishandeling
  pl: przemoc wobec seniorów
  broader: violence

frailty:
  de: Gebrechlichkeit
  en: frailty, frail elderly
  es: fragilidad en mayores
  fr: fragilité des aînés
  it: anziani fragili
  nl: kwetsbare ouderen
  pl: zespół kruchości

intergenerational:
  de: generationenübergreifend
  en: intergenerational
  es: intergeneracional
  fr: intergénérationnel
  it: intergenerazionale
  nl: intergenerationeel
  pl: międzypokoleniowy
  see: multigenerational centre

multigenerational centre:
  de: Mehrgenerationenhaus
  en: multigenerational centre
  es: centro intergeneracional
  fr: maison intergénérationnelle
  it: centro intergenerazionale
  nl: meergeneratiehuis
  pl: centrum międzypokoleniowe
  see: intergenerational
  broader: community centre

care advice:
  de: Pflegeberatung, Pflegestützpunkt
  en: care advice
  es: orientación sobre dependencia
  fr: information autonomie
  it: punto unico di accesso
  nl: zorgloket, Wmo-loket
  pl: doradztwo opiekuńcze
  broader: counselling

personal care budget:
  de: persönliches Budget
  en: personal care budget, direct payments
  es: prestación vinculada al servicio
  fr: prestation de compensation
  it: assegno di cura
  nl: persoonsgebonden budget, persoonsvolgend budget, pgb
  pl: budżet osobisty
  see: care allowance
  broader: social benefits

disability benefit:
  de: Behindertenbeihilfe
  el: επίδομα αναπηρίας
  en: disability benefit, disability allowance
  es: prestación por discapacidad
  fr: allocation adultes handicapés, AAH
  hr: osobna invalidnina
  it: assegno di invalidità
  nl: integratietegemoetkoming, Wajong
  pl: świadczenie wspierające
  see: disability, disability card, disability pension
  see it: invalidi civili, invalidità civile
  broader: social benefits

home adaptation:
  de: Wohnraumanpassung
  en: home adaptation
  es: adaptación de vivienda
  fr: adaptation du logement
  it: adattamento domestico
  nl: woningaanpassing
  pl: dostosowanie mieszkania

independent living:
  de: selbstbestimmtes Leben
  en: independent living
  es: vida independiente, autonomía personal
  fr: vie autonome
  it: vita indipendente
  nl: zelfstandig wonen
  pl: niezależne życie

group home:
  de: Wohngruppe, Behindertenwohnheim, Behindertenheime, Behindertenheim
  en: group home
  es: piso tutelado
  fr: foyer de vie
  it: comunità alloggio, casa famiglia
  nl: beschermd wonen, beschut wonen
  pl: rodzinny dom pomocy

pension contributions:
  de: Rentenbeiträge
  en: pension contributions
  es: cotizaciones para la jubilación
  fr: cotisations retraite
  it: contributi pensionistici
  nl: pensioenpremie, pensioenbijdragen
  pl: składki emerytalne
  see: pension
  broader: social security

civil service pension:
  de: Beamtenversorgung, Versorgungsempfänger
  en: civil service pension
  es: clases pasivas
  fr: retraite des fonctionnaires
  it: pensioni dipendenti pubblici
  nl: ambtenarenpensioen
  pl: emerytury urzędników
  see: pension
  broader: pension

low income:
  de: Niedrigeinkommen, einkommensschwach
  en: low income
  es: bajos ingresos, rentas bajas
  fr: bas revenus
  it: basso reddito
  nl: laag inkomen, lage inkomens, minimahuishoudens
  pl: niskie dochody
  see: poverty

working poor:
  de: Erwerbsarmut
  en: working poor, in-work poverty
  es: pobreza laboral
  fr: travailleurs pauvres
  it: lavoratori poveri
  nl: werkende armen
  pl: ubodzy pracujący
  see: poverty
  broader: poverty

extreme poverty:
  de: extreme Armut
  en: extreme poverty, absolute poverty
  es: pobreza severa, pobreza extrema
  fr: grande pauvreté
  it: povertà assoluta
  nl: extreme armoede
  pl: skrajne ubóstwo
  see: poverty
  broader: poverty

deprivation index:
  de: Sozialindex, Deprivationsindex
  en: deprivation index
  es: índice de privación
  fr: indice de défavorisation
  it: indice di deprivazione
  nl: kansarmoede-index
  pl: wskaźnik deprywacji
  see: deprived neighbourhood

food insecurity:
  de: Ernährungsarmut
  en: food insecurity
  es: inseguridad alimentaria
  fr: précarité alimentaire
  it: povertà alimentare
  nl: voedselonzekerheid
  pl: ubóstwo żywnościowe
  see: food aid, hunger

benefit fraud:
  de: Sozialbetrug, Leistungsmissbrauch
  en: benefit fraud
  es: fraude en prestaciones
  fr: fraude sociale
  it: frode previdenziale
  nl: uitkeringsfraude, sociale fraude
  pl: wyłudzanie świadczeń
  broader: fraud

social reintegration:
  de: Resozialisierung, soziale Wiedereingliederung
  en: social reintegration
  es: reinserción social
  fr: réinsertion sociale
  it: reinserimento sociale
  nl: resocialisatie
  pl: reintegracja społeczna
  see: social inclusion
  broader: social inclusion

winter shelter:
  de: Kältehilfe, Wärmestube
  en: winter shelter
  es: campaña de frío
  fr: plan grand froid
  it: piano freddo
  nl: winteropvang
  pl: ogrzewalnia
  see: homeless shelter
  broader: homeless shelter

neighbourly help:
  de: Nachbarschaftshilfe
  en: neighbourly help
  es: ayuda vecinal
  fr: entraide de voisinage
  it: aiuto di vicinato
  nl: burenhulp
  pl: pomoc sąsiedzka

time bank:
  de: Zeitbank
  en: time bank
  es: banco del tiempo
  fr: banque du temps
  it: banca del tempo
  nl: tijdbank
  pl: bank czasu

uninsured people:
  de: Nichtversicherte
  en: uninsured people
  es: personas sin seguro
  fr: non-assurés
  it: non assicurati
  nl: onverzekerden
  pl: nieubezpieczeni
  see: health insurance

health inequality:
  de: gesundheitliche Ungleichheit
  en: health inequality
  es: desigualdades en salud
  fr: inégalités de santé
  it: disuguaglianze di salute
  nl: gezondheidsverschillen, gezondheidsongelijkheid
  pl: nierówności w zdrowiu
  broader: inequality

unmet care needs:
  de: ungedeckter Versorgungsbedarf
  en: unmet care needs
  es: necesidades médicas no atendidas
  fr: renoncement aux soins
  it: rinuncia alle cure
  nl: uitstel van zorg
  pl: niezaspokojone potrzeby zdrowotne

patient mobility:
  de: Patientenströme
  en: patient mobility
  es: flujos de pacientes
  fr: flux de patients
  it: mobilità sanitaria
  nl: patiëntenstromen
  pl: migracje pacjentów

diagnosis-related group:
  cs: DRG
  da: DRG
  de: Fallpauschale, DRG, Fallpauschalen
  el: ΚΕΝ
  en: diagnosis-related group, DRG
  es: GRD
  et: DRG
  fi: DRG
  fr: GHM
  hr: DTS
  hu: HBCs
  it: DRG
  nl: DBC
  pl: JGP
  pt: GDH
  ro: DRG
  sk: DRG
  sv: DRG
  see: hospital discharge, hospital stays

bed occupancy:
  de: Bettenbelegung
  en: bed occupancy
  es: ocupación de camas
  fr: occupation des lits
  it: occupazione posti letto
  nl: bedbezetting
  pl: obłożenie łóżek
  see: hospital bed

outpatient surgery:
  de: ambulante Operation
  en: outpatient surgery, day surgery
  es: cirugía ambulatoria
  fr: chirurgie ambulatoire
  it: chirurgia ambulatoriale, day surgery
  nl: dagchirurgie
  pl: chirurgia jednego dnia
  see: day hospital
  broader: surgery

heart surgery:
  de: Herzchirurgie
  en: heart surgery, cardiac surgery
  es: cirugía cardíaca
  fr: chirurgie cardiaque
  it: cardiochirurgia
  nl: hartchirurgie
  pl: kardiochirurgia
  see: surgery
  broader: surgery

plastic surgery:
  de: plastische Chirurgie
  en: plastic surgery
  es: cirugía plástica
  fr: chirurgie plastique
  it: chirurgia plastica
  nl: plastische chirurgie
  pl: chirurgia plastyczna
  see: surgery, cosmetic surgery
  broader: surgery

cosmetic surgery:
  de: Schönheitsoperation
  en: cosmetic surgery
  es: cirugía estética
  fr: chirurgie esthétique
  it: chirurgia estetica
  nl: cosmetische chirurgie
  pl: chirurgia estetyczna
  see: plastic surgery
  broader: plastic surgery

neurosurgery:
  de: Neurochirurgie
  en: neurosurgery
  es: neurocirugía
  fr: neurochirurgie
  hu: idegsebész
  it: neurochirurgia
  nl: neurochirurgie
  pl: neurochirurgia
  see: surgery
  broader: surgery

internal medicine:
  de: Innere Medizin, Internist
  en: internal medicine
  es: medicina interna
  fr: médecine interne
  it: medicina interna
  nl: interne geneeskunde, inwendige geneeskunde
  pl: choroby wewnętrzne, internista
  broader: medical specialty

endocrinology:
  de: Endokrinologie
  en: endocrinology
  es: endocrinología
  fr: endocrinologie
  it: endocrinologia
  nl: endocrinologie
  pl: endokrynologia
  broader: internal medicine

haematology:
  de: Hämatologie
  en: haematology, hematology
  es: hematología
  fr: hématologie
  it: ematologia
  nl: hematologie
  pl: hematologia
  broader: internal medicine

ear nose throat:
  bg: УНГ
  cs: ORL
  da: øre-næse-hals-læge, ørelæge
  de: HNO, HNO-Arzt, Ohrenarzt
  el: ωτορινολαρυγγολόγος, ΩΡΛ
  en: ear nose throat, otolaryngology
  es: otorrinolaringología, otorrino
  et: kõrvaarst
  fi: korvalääkäri
  fr: ORL
  hu: fül-orr-gégészet, fülész
  it: otorinolaringoiatria, otorino
  lt: LOR gydytojas
  lv: LOR ārsts
  nl: kno-arts
  pl: laryngolog, laryngologia
  pt: otorrino
  ro: ORL
  sk: ORL
  see: hearing, hearing aid
  broader: medical specialty

child psychiatry:
  de: Kinderpsychiatrie, Jugendpsychiatrie
  en: child psychiatry
  es: psiquiatría infantil
  fr: pédopsychiatrie
  it: neuropsichiatria infantile
  nl: kinderpsychiatrie, jeugd-ggz
  pl: psychiatria dziecięca
  see: mental health
  broader: psychiatry

forensic medicine:
  de: Rechtsmedizin
  en: forensic medicine
  es: medicina forense, medicina legal
  fr: médecine légale
  it: medicina legale
  nl: forensische geneeskunde
  pl: medycyna sądowa
  see: autopsy
  broader: medical specialty

nuclear medicine:
  de: Nuklearmedizin
  en: nuclear medicine
  es: medicina nuclear
  fr: médecine nucléaire
  it: medicina nucleare
  nl: nucleaire geneeskunde
  pl: medycyna nuklearna
  pt: medicina nuclear
  see: chemotherapy, radiotherapy
  broader: medical specialty

osteopath:
  de: Osteopath, Osteopathie
  en: osteopath, osteopathy
  es: osteópata, osteopatía
  fr: ostéopathe
  it: osteopata
  nl: osteopaat
  pl: osteopata
  pt: osteopata
  see: physiotherapy, massage
  broader: alternative medicine

acupuncture:
  bg: акупунктура
  cs: akupunktura
  da: akupunktur
  de: Akupunktur
  el: βελονισμός
  en: acupuncture
  es: acupuntura
  et: nõelravi
  fi: akupunktio
  fr: acupuncture
  hr: akupunktura
  hu: akupunktúra
  it: agopuntura
  lt: akupunktūra
  lv: akupunktūra
  nl: acupunctuur
  pl: akupunktura
  pt: acupuntura
  ro: acupunctură
  sk: akupunktúra
  sl: akupunktura
  sv: akupunktur
  see: alternative medicine, homeopathy, medicinal plant
  broader: alternative medicine

dentures:
  de: Zahnersatz
  en: dentures
  es: prótesis dental
  fr: prothèse dentaire
  it: protesi dentaria
  nl: kunstgebit
  pl: proteza zębowa
  see: dentist

prosthesis:
  bg: протеза
  cs: protéza
  da: protese
  de: Prothese
  el: τεχνητό μέλος
  en: prosthesis, prosthetics
  es: ?prótesis
  et: protees
  fi: proteesi
  fr: ?prothèse
  ga: próistéis
  hr: proteza
  hu: művégtag
  it: ?protesi
  lt: protezas
  lv: protēze
  mt: prosteżi
  nl: prothese
  pl: ?proteza
  pt: prótese
  ro: proteză, proteze
  sk: protéza
  sl: proteza
  sv: protes
  see: assistive device, wheelchair
  broader: assistive device

ventilator:
  de: Beatmungsgerät
  en: ventilator
  es: respirador
  fr: respirateur
  it: ventilatore polmonare
  nl: beademingsapparaat
  pl: respirator
  see: intensive care, mechanical ventilation
  broader: medical device

mechanical ventilation:
  de: Beatmung
  en: mechanical ventilation
  es: ventilación mecánica
  fr: ventilation mécanique
  it: ventilazione meccanica
  nl: beademing
  pl: wentylacja mechaniczna
  see: ventilator

syringe:
  de: Spritze
  en: syringe
  es: jeringuilla
  fr: seringue
  it: siringa, siringhe
  nl: injectiespuit
  pl: strzykawka
  see: needle exchange
  broader: medical device

needle exchange:
  de: Spritzentausch
  en: needle exchange
  es: intercambio de jeringuillas
  fr: échange de seringues
  it: scambio siringhe
  nl: spuitenruil
  pl: wymiana igieł
  see: syringe
  broader: addiction treatment

drug consumption room:
  de: Drogenkonsumraum
  en: drug consumption room
  es: sala de consumo supervisado
  fr: salle de consommation
  it: stanza del consumo
  nl: gebruiksruimte
  pl: pokój iniekcyjny
  see: addiction treatment
  broader: addiction treatment

amphetamine:
  de: Amphetamin
  en: amphetamine
  es: anfetamina
  fr: amphétamine
  it: anfetamina
  nl: amfetamine
  pl: amfetamina
  see: ecstasy
  broader: illegal drugs

ecstasy:
  de: Ecstasy
  en: ecstasy, MDMA
  es: éxtasis
  fr: ecstasy
  it: ecstasy
  nl: xtc
  pl: ecstasy
  see: amphetamine
  broader: illegal drugs

sedatives:
  de: Beruhigungsmittel
  en: sedatives
  es: hipnosedantes
  fr: anxiolytiques
  it: sedativi
  nl: kalmeermiddelen
  pl: leki uspokajające
  see: sleeping pills
  broader: medicine

sleeping pills:
  de: Schlafmittel
  en: sleeping pills
  es: somníferos
  fr: somnifères
  it: sonniferi
  nl: slaapmiddelen
  pl: leki nasenne
  see: sedatives
  broader: medicine

insulin:
  bg: инсулин
  cs: inzulin
  da: insulin
  de: Insulin
  el: ινσουλίνη
  en: insulin
  es: insulina
  fi: insuliini
  fr: insuline
  hr: inzulin
  hu: inzulin
  it: insulina
  nl: insuline
  pl: insulina
  pt: insulina
  ro: insulină
  sk: inzulín
  sl: inzulin
  sv: insulin
  see: diabetes
  broader: medicine

antibodies:
  de: Antikörper
  en: antibodies
  es: anticuerpos
  fr: anticorps
  it: anticorpi
  nl: antistoffen, antilichamen
  pl: przeciwciała
  see: seroprevalence

seroprevalence:
  de: Seroprävalenz
  en: seroprevalence
  es: seroprevalencia
  fr: séroprévalence
  it: sieroprevalenza
  nl: seroprevalentie
  pl: seroprewalencja
  see: antibodies

virus variant:
  de: Virusvariante
  en: virus variant
  es: variantes del virus
  fr: variants du virus
  it: varianti del virus
  nl: virusvariant
  pl: warianty wirusa
  see: COVID-19
  broader: virus

reproduction number:
  de: Reproduktionszahl, R-Wert
  en: reproduction number
  es: número reproductivo
  fr: taux de reproduction
  it: indice Rt
  nl: reproductiegetal
  pl: współczynnik reprodukcji wirusa
  see: epidemic

long COVID:
  de: Long Covid
  en: long COVID
  es: covid persistente
  fr: covid long
  it: long covid
  nl: postcovid
  pl: długi covid
  see: COVID-19
  broader: COVID-19

zoonosis:
  de: Zoonose
  el: ζωονόσοι
  en: zoonosis
  es: zoonosis
  fr: zoonose
  it: zoonosi
  nl: zoönose
  pl: choroby odzwierzęce
  broader: infectious disease

West Nile fever:
  de: West-Nil-Fieber
  en: West Nile fever
  es: virus del Nilo Occidental
  fr: virus du Nil occidental
  it: West Nile
  nl: westnijlvirus
  pl: gorączka Zachodniego Nilu
  broader: infectious disease

shingles:
  de: Gürtelrose
  en: shingles, herpes zoster
  es: herpes zóster
  fr: ?zona
  it: herpes zoster
  nl: gordelroos
  pl: półpasiec
  broader: infectious disease

chlamydia:
  de: Chlamydien
  en: chlamydia
  es: clamidia
  fi: klamydia
  fr: chlamydia
  it: clamidia
  nl: chlamydia
  pl: chlamydia
  sv: klamydia
  see: sexually transmitted infection, HIV
  broader: sexually transmitted infection

listeriosis:
  de: Listeriose, Listerien
  en: listeriosis, listeria
  es: listeriosis, listeria
  fr: listériose
  it: listeriosi
  nl: listeriose, listeria
  pl: listerioza
  broader: infectious disease

norovirus:
  de: Norovirus
  en: norovirus
  es: norovirus
  fr: norovirus
  it: norovirus
  nl: norovirus
  pl: norowirus
  see: gastroenteritis
  broader: infectious disease

pancreatic cancer:
  de: Bauchspeicheldrüsenkrebs
  en: pancreatic cancer
  es: cáncer de páncreas
  fr: cancer du pancréas
  it: tumore del pancreas
  nl: alvleesklierkanker
  pl: rak trzustki
  see: cancer
  broader: cancer

ovarian cancer:
  de: Eierstockkrebs
  en: ovarian cancer
  es: cáncer de ovario
  fr: cancer de l'ovaire
  it: tumore ovarico
  nl: eierstokkanker
  pl: rak jajnika
  see: cancer
  broader: cancer

brain tumour:
  de: Hirntumor
  en: brain tumour
  es: tumor cerebral
  fr: tumeur cérébrale
  it: tumore cerebrale
  nl: hersentumor
  pl: guz mózgu
  see: cancer
  broader: cancer

childhood cancer:
  de: Kinderkrebs
  en: childhood cancer
  es: cáncer infantil
  fr: cancer pédiatrique
  it: tumori infantili
  nl: kinderkanker
  pl: nowotwory dziecięce
  see: cancer
  broader: cancer

lymphoma:
  de: Lymphom
  en: lymphoma
  es: linfoma
  fr: lymphome
  it: linfoma
  nl: lymfoom
  pl: chłoniak
  see: cancer
  broader: cancer

mesothelioma:
  de: Mesotheliom
  en: mesothelioma
  es: mesotelioma
  fr: mésothéliome
  it: mesotelioma
  nl: mesothelioom
  pl: międzybłoniak
  see: cancer
  broader: cancer

coronary heart disease:
  de: koronare Herzkrankheit
  en: coronary heart disease, ischaemic heart disease
  es: cardiopatía isquémica
  fr: cardiopathie ischémique
  it: cardiopatia ischemica
  nl: coronaire hartziekte
  pl: choroba niedokrwienna serca
  see: cardiovascular disease
  broader: cardiovascular disease

childhood obesity:
  de: Übergewicht bei Kindern
  en: childhood obesity
  es: obesidad infantil, niños obesos
  fr: obésité infantile
  it: obesità infantile
  nl: overgewicht bij kinderen
  pl: otyłość dzieci, otyłe dzieci
  see: obesity
  broader: obesity

bipolar disorder:
  de: bipolare Störung
  en: bipolar disorder
  es: trastorno bipolar
  fr: trouble bipolaire
  it: disturbo bipolare
  nl: bipolaire stoornis
  pl: choroba dwubiegunowa
  see: mental health
  broader: mental illness

endometriosis:
  de: Endometriose
  en: endometriosis
  es: endometriosis
  fr: endométriose
  it: endometriosi
  nl: endometriose
  pl: endometrioza
  broader: disease

menstruation:
  de: Menstruation
  en: menstruation
  es: menstruación
  fr: menstruation
  it: mestruazioni
  nl: menstruatie
  pl: miesiączka

incontinence:
  de: Inkontinenz
  en: incontinence
  es: incontinencia
  fr: incontinence
  it: incontinenza
  nl: incontinentie
  pl: nietrzymanie moczu

pressure ulcer:
  de: Dekubitus
  en: pressure ulcer, bedsore
  es: úlceras por presión
  fr: escarre
  it: lesioni da pressione
  nl: decubitus, doorligwonden
  pl: odleżyny

amputation:
  de: Amputation
  en: amputation
  es: amputación
  fr: amputation
  it: amputazione
  nl: amputatie
  pl: amputacja

head injury:
  de: Schädel-Hirn-Trauma
  en: head injury
  es: traumatismo craneal
  fr: traumatisme crânien
  it: trauma cranico
  nl: hoofdletsel
  pl: uraz głowy
  see: injury, brain injury
  broader: injury

brain injury:
  de: Hirnschädigung
  en: brain injury
  es: daño cerebral
  fr: lésion cérébrale
  it: lesione cerebrale
  nl: hersenletsel
  pl: uszkodzenie mózgu
  see: head injury
  broader: injury

lead poisoning:
  de: Bleivergiftung
  en: lead poisoning
  es: saturnismo
  fr: saturnisme
  it: saturnismo
  nl: loodvergiftiging
  pl: ołowica
  see: poisoning
  broader: poisoning

heat deaths:
  de: Hitzetote, hitzebedingte Sterblichkeit
  en: heat deaths, heat-related mortality
  es: mortalidad por calor
  fr: mortalité liée à la chaleur
  it: mortalità da caldo
  nl: hittesterfte
  pl: zgony z powodu upałów
  see: heatstroke
  broader: cause of death

newborn screening:
  de: Neugeborenenscreening
  en: newborn screening
  es: cribado neonatal
  fr: dépistage néonatal
  it: screening neonatale
  nl: hielprik
  pl: badania przesiewowe noworodków
  see: screening
  broader: screening

prenatal care:
  da: svangreomsorg
  de: Schwangerenvorsorge
  en: prenatal care, antenatal care
  es: atención prenatal
  fr: suivi prénatal
  hu: terhesgondozás
  it: assistenza prenatale
  nl: prenatale zorg
  pl: opieka prenatalna
  sv: mödravård
  see: pregnancy, prenatal diagnosis

prenatal diagnosis:
  de: Pränataldiagnostik
  en: prenatal diagnosis
  es: diagnóstico prenatal
  fr: diagnostic prénatal
  it: diagnosi prenatale
  nl: prenatale diagnostiek
  pl: badania prenatalne
  see: prenatal care
  broader: prenatal care

health education:
  de: Gesundheitserziehung
  en: health education
  es: educación para la salud
  fr: éducation à la santé
  it: educazione alla salute
  nl: gezondheidsvoorlichting
  pl: edukacja zdrowotna
  see: prevention, health literacy
  broader: prevention

health literacy:
  de: Gesundheitskompetenz
  en: health literacy
  es: alfabetización en salud
  fr: littératie en santé
  it: alfabetizzazione sanitaria
  nl: gezondheidsvaardigheden
  pl: kompetencje zdrowotne
  see: health education

screen time:
  de: Bildschirmzeit
  en: screen time
  es: tiempo de pantalla
  fr: temps d'écran
  it: tempo allo schermo
  nl: schermtijd
  pl: czas przed ekranem

school accident:
  de: Schulunfall, Schulunfälle
  en: school accident
  es: accidente escolar
  fr: accident scolaire
  it: infortuni scolastici
  nl: schoolongeval
  pl: wypadki w szkołach

school violence:
  de: Gewalt an Schulen
  en: school violence
  es: violencia escolar
  fr: violence scolaire
  it: violenza scolastica
  nl: geweld op school
  pl: przemoc w szkole
  see: bullying
  broader: violence

school exclusion:
  de: Schulverweis
  en: school exclusion
  es: expulsión escolar
  fr: exclusion scolaire
  it: sospensione scolastica
  nl: schoolverwijdering
  pl: skreślenie ucznia

school social work:
  de: Schulsozialarbeit
  en: school social work
  es: trabajo social escolar
  fr: service social scolaire
  it: servizio sociale scolastico
  nl: schoolmaatschappelijk werk
  pl: pedagog szkolny
  see nl: leerlingenbegeleiding

school garden:
  de: Schulgarten
  en: school garden
  es: huerto escolar
  fr: jardin scolaire
  it: orto scolastico
  nl: schooltuin
  pl: ogród szkolny

school uniform:
  de: Schuluniform
  en: school uniform
  es: uniforme escolar
  fr: uniforme scolaire
  it: divisa scolastica
  nl: schooluniform
  pl: mundurek szkolny

school milk:
  de: Schulmilch
  en: school milk
  es: leche escolar
  fr: lait à l'école
  it: latte nelle scuole
  nl: schoolmelk
  pl: mleko w szkole
  see: school fruit

school fruit:
  de: Schulobst
  en: school fruit
  es: fruta escolar
  fr: fruits à l'école
  it: frutta nelle scuole
  nl: schoolfruit
  pl: owoce w szkole
  see: school milk

school fees:
  de: Schulgeld
  en: school fees
  es: cuotas escolares
  fr: frais scolaires
  it: rette scolastiche
  nl: schoolgeld, schoolkosten
  pl: opłaty szkolne
  broader: fee

school funding:
  de: Schulfinanzierung, Schulbudget
  en: school funding
  es: financiación de centros educativos
  fr: financement des écoles
  it: finanziamenti alle scuole
  nl: onderwijsbekostiging
  pl: subwencja oświatowa
  see: education spending
  broader: education spending

school capacity:
  de: Schulplätze
  en: school capacity, school places
  es: plazas escolares, puestos escolares
  fr: places scolaires
  it: posti nelle scuole
  nl: schoolcapaciteit
  pl: miejsca w szkołach
  see: school enrolment

school choice:
  de: Schulwahl
  en: school choice
  es: elección de centro
  fr: choix de l'école
  it: scelta della scuola
  nl: schoolkeuze
  pl: wybór szkoły
  see: school enrolment

school recommendation:
  de: Schullaufbahnempfehlung, Schulempfehlung, Grundschulempfehlung
  en: school recommendation
  es: consejo orientador
  fr: avis d'orientation
  it: consiglio orientativo
  nl: schooladvies
  pl: rekomendacja szkolna
  see de: Übergangsquote

school segregation:
  de: schulische Segregation
  en: school segregation
  es: segregación escolar
  fr: ségrégation scolaire
  it: segregazione scolastica
  nl: onderwijssegregatie
  pl: segregacja szkolna

school hours:
  de: Schulzeiten, Unterrichtszeit
  en: school hours, school day
  es: jornada escolar, horario escolar
  fr: rythmes scolaires
  it: orario scolastico
  nl: schooltijden, onderwijstijd
  pl: godziny nauki

cancelled lessons:
  de: Unterrichtsausfall
  en: cancelled lessons
  es: clases suspendidas
  fr: cours non assurés
  it: lezioni annullate
  nl: lesuitval
  pl: odwołane lekcje

remedial teaching:
  de: Förderunterricht
  en: remedial teaching
  es: refuerzo educativo
  it: corsi di recupero
  nl: remediëring
  pl: zajęcia wyrównawcze
  see: tutoring
  broader: tutoring

language support:
  de: Sprachförderung
  en: language support
  es: apoyo lingüístico
  fr: soutien linguistique
  it: supporto linguistico
  nl: taalondersteuning, taalstimulering
  pl: wsparcie językowe

student council:
  de: Schülervertretung, Schülerrat
  en: student council, pupil council
  es: delegados de alumnos
  fr: délégués de classe
  it: consulta studentesca
  nl: leerlingenraad
  pl: samorząd uczniowski

school competition:
  de: Schülerwettbewerb
  en: school competition
  es: concurso escolar
  fr: concours scolaire
  it: gare scolastiche
  nl: scholierenwedstrijd
  pl: olimpiada przedmiotowa

Montessori school:
  de: Montessorischule
  en: Montessori school
  es: escuela Montessori
  fr: école Montessori
  it: scuola Montessori
  nl: montessorischool
  pl: szkoła Montessori
  broader: school

Waldorf school:
  de: Waldorfschule
  en: Waldorf school, Steiner school
  es: escuela Waldorf
  fr: école Steiner
  it: scuola steineriana
  nl: steinerschool
  pl: szkoła waldorfska
  broader: school

agricultural school:
  de: Landwirtschaftsschule
  en: agricultural school
  es: escuela agraria
  fr: lycée agricole, enseignement agricole
  it: istituto agrario
  nl: landbouwschool, landbouwonderwijs
  pl: szkoła rolnicza
  broader: vocational school

nursing school:
  de: Pflegeschule, Krankenpflegeschule
  en: nursing school
  es: escuela de enfermería
  fr: institut de soins infirmiers, IFSI
  it: scuola infermieri
  nl: verpleegkundeopleiding
  pl: szkoła pielęgniarska
  broader: vocational school

hotel school:
  de: Hotelfachschule
  en: hotel school, catering college
  es: escuela de hostelería
  fr: école hôtelière
  it: istituto alberghiero
  nl: hotelschool
  pl: szkoła hotelarska
  broader: vocational school

preparatory course:
  de: Vorkurs, Studienkolleg
  en: preparatory course, foundation year
  es: curso preparatorio
  fr: classe préparatoire
  it: corso propedeutico
  nl: schakeljaar, voorbereidend jaar
  pl: kurs przygotowawczy
  see fr: CPGE
  broader: course

language certificate:
  de: Sprachzertifikat
  en: language certificate
  es: acreditación de idiomas
  fr: certification en langues
  it: certificazione linguistica
  nl: taalcertificaat
  pl: certyfikat językowy
  see: language skills

disabled students:
  de: Studierende mit Behinderung
  en: disabled students, students with disabilities
  es: estudiantes con discapacidad
  fr: étudiants handicapés
  it: studenti con disabilità
  nl: studenten met functiebeperking
  pl: studenci niepełnosprawni
  broader: student

student retention:
  de: Studienverbleib
  en: student retention
  es: tasa de permanencia
  fr: poursuite d'études
  it: prosecuzione degli studi
  nl: studievoortgang
  pl: kontynuacja studiów
  see: dropout, university dropout

office hours:
  de: Sprechstunde
  en: office hours, consultation hours
  es: horario de tutorías
  fr: heures de permanence
  it: orario di ricevimento
  nl: spreekuur
  pl: godziny konsultacji

teaching innovation:
  de: Lehrinnovation
  en: teaching innovation
  es: innovación docente, innovación educativa
  fr: innovation pédagogique
  it: innovazione didattica
  nl: onderwijsinnovatie, onderwijsvernieuwing
  pl: innowacje pedagogiczne

university funding:
  de: Hochschulfinanzierung, Hochschulfinanzen
  en: university funding
  es: financiación universitaria
  fr: financement des universités
  it: finanziamento degli atenei, FFO, fondo di finanziamento ordinario
  nl: financiering hoger onderwijs
  pl: finanse uczelni
  see: education spending, university budget
  broader: education spending

research prize:
  de: Forschungspreis, Wissenschaftspreis
  en: research prize, science award
  es: premio de investigación
  fr: prix scientifique
  it: premio scientifico
  nl: wetenschapsprijs
  pl: nagroda naukowa
  broader: award

principal investigator:
  de: Forschungsleiter
  en: principal investigator
  es: investigador principal
  fr: responsable scientifique
  it: responsabile scientifico
  nl: hoofdonderzoeker
  pl: kierownik grantu
  broader: scientist

impact factor:
  de: Impact-Faktor
  en: impact factor
  es: factor de impacto
  fr: facteur d'impact
  it: fattore di impatto
  nl: impactfactor
  pl: współczynnik wpływu
  see: bibliometrics
  broader: bibliometrics

conference paper:
  de: Konferenzbeitrag
  en: conference paper
  es: ponencia
  fr: communication scientifique
  it: contributo a convegno
  nl: congresbijdrage
  pl: referat konferencyjny
  see: scientific publication, conference proceedings
  broader: scientific publication

conference proceedings:
  de: Tagungsband
  en: conference proceedings
  es: actas de congresos
  fr: actes de colloque
  it: atti di convegno
  nl: congresbundel
  pl: materiały konferencyjne
  see: conference paper
  broader: scientific publication

university press:
  de: Universitätsverlag
  en: university press
  es: editorial universitaria
  fr: presses universitaires
  it: editoria universitaria
  nl: universitaire uitgeverij
  pl: wydawnictwo uczelniane
  broader: publishing house

basic research:
  de: Grundlagenforschung
  en: basic research
  es: investigación básica
  fr: recherche fondamentale
  it: ricerca di base
  nl: fundamenteel onderzoek
  pl: badania podstawowe
  see: research
  broader: research

applied research:
  de: angewandte Forschung
  en: applied research
  es: investigación aplicada
  fr: recherche appliquée
  it: ricerca applicata
  nl: toegepast onderzoek
  pl: badania stosowane
  see: research
  broader: research

academy of sciences:
  de: Akademie der Wissenschaften
  en: academy of sciences
  es: academia de ciencias
  fr: académie des sciences
  it: accademia delle scienze
  nl: academie van wetenschappen
  pl: akademia nauk

new pensions:
  de: Neurentner, Rentenzugänge, Rentenzugang, Neurenten, Renteneintritt
  en: new pensions, new retirees
  es: altas de pensiones, nuevos jubilados, nuevas pensiones
  fr: nouveaux retraités
  it: pensioni liquidate, flussi di pensionamento, nuove pensioni
  nl: nieuwe gepensioneerden
  pl: nowo przyznane emerytury, nowi emeryci
  see: pensioner, pension
  broader: pension

insured contributors:
  de: Beitragszahler
  en: contribution payers
  es: cotizantes
  fr: cotisants
  it: lavoratori assicurati, lavoratori contribuenti
  nl: premiebetalers
  pl: płatnicy składek
  see: social contributions

compulsory treatment:
  de: Zwangseinweisung, Zwangseinweisungen, Zwangsbehandlung
  en: involuntary commitment, compulsory treatment
  es: internamiento involuntario, internamientos involuntarios
  fr: soins sans consentement
  it: trattamento sanitario obbligatorio, trattamenti sanitari obbligatori, ?TSO
  nl: gedwongen opname, verplichte zorg
  pl: przymusowe leczenie
  see: psychiatric hospital, mental health

private medical practice:
  de: Privatbehandlung, Privatpatienten
  en: private patients
  es: consultas privadas
  fr: activité libérale à l'hôpital
  it: intramoenia, libera professione intramuraria
  nl: privépraktijk
  pl: prywatne wizyty lekarskie
  see: private hospital, private healthcare
  broader: private healthcare

private healthcare:
  de: private Gesundheitsversorgung
  en: private healthcare
  es: sanidad privada
  fr: santé privée
  it: sanità privata
  nl: particuliere zorg
  pl: prywatna opieka zdrowotna
  see: private medical practice
  broader: health care

medical appointment:
  de: Arzttermin, Arzttermine
  en: doctor's appointment
  es: cita médica, citas médicas
  fr: rendez-vous médical
  it: prenotazione visite, prenotazioni CUP, centro unico di prenotazione, sportelli CUP
  nl: doktersafspraak
  pl: rejestracja do lekarza
  see: waiting list, doctor's visit, outpatient clinic
  broader: appointment

bowel cancer screening:
  de: Darmkrebsvorsorge, Darmkrebsfrüherkennung
  en: bowel cancer screening
  es: cribado de cáncer de colon, cribado colorrectal
  fr: dépistage du cancer colorectal
  it: screening colorettale, screening colon retto
  nl: dikkedarmkankerscreening, bevolkingsonderzoek darmkanker
  pl: badania przesiewowe jelita grubego
  see: bowel cancer, screening
  broader: screening

medicine prices:
  da: medicinpriser
  de: Arzneimittelpreise, Medikamentenpreise
  en: drug prices, medicine prices
  es: precio de medicamentos, precios de los medicamentos
  fr: prix des médicaments
  it: prezzi dei farmaci, prezzo farmaci
  nl: geneesmiddelenprijzen, medicijnprijzen
  pl: ceny leków
  see: pharmaceutical spending, reimbursed medicines
  see it: liste di trasparenza

pension spending:
  de: Rentenausgaben
  en: pension expenditure
  es: gasto en pensiones
  fr: dépenses de retraite
  it: spesa pensionistica, spesa per pensioni
  nl: pensioenuitgaven
  pl: wydatki na emerytury
  see: pension amount
  broader: social spending

care home fees:
  de: Heimkosten, Pflegeheimkosten
  en: care home fees
  es: precio de residencias
  fr: tarifs EHPAD
  it: rette RSA, rette case di riposo, rette di ricovero
  nl: dagprijs woonzorgcentra, dagprijzen woonzorgcentra, rusthuisfactuur
  pl: opłaty za DPS
  see: nursing home

food parcel:
  de: Lebensmittelpaket
  en: food parcel
  es: lote de alimentos
  fr: colis alimentaire
  it: pacco alimentare
  lv: pārtikas pakas
  nl: voedselpakket
  pl: paczki żywnościowe
  pt: cabaz alimentar
  ro: pachete cu alimente
  see: food aid, food bank
  broader: food aid
