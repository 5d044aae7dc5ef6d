# Statistics: population, economy, surveys, indicators, labour market, time series.

statistics:
  general: true
  bg: статистика, статистически данни, статистически
  cs: statistika, statistická data, statistické údaje, statistický
  da: statistik, statistiske data, ?tal, statistisk
  de: Statistik, statistische Daten, Statistiken, Statistikdaten
  el: στατιστική, στατιστικά στοιχεία, στατιστικά, νούμερα
  en: statistics, statistical data, stats, ?figures, official statistics
  es: estadística, estadísticas, datos estadísticos, estadísticas oficiales, cifras
  et: statistika, statistilised andmed, statistiline, statistikaandmed, arvandmed, statistilise, riiklik statistika
  fi: tilasto, tilastot, tilastotiedot, tilastollinen, ?luvut, tilastollisen, virallinen tilasto
  fr: statistique, statistiques, données statistiques, stats, statistiques officielles, statistique publique
  ga: staitisticí, sonraí staidrimh, staidreamh, staitistic, figiúirí
  hr: statistika, statistički podaci, statistički
  hu: statisztika, statisztikai adatok, statisztikák, ?számok, statisztikai
  it: statistica, statistiche, dati statistici, statistiche ufficiali, numeri e statistiche
  lt: statistika, statistiniai duomenys, statistinis, skaičiai
  lv: statistika, statistikas dati, statistisks, skaitļi, oficiālā statistika
  mt: statistika, data statistika, statistiċi, ċifri
  nl: statistiek, statistieken, statistische gegevens, ?cijfers, statistisch, cijfermateriaal
  pl: statystyka, statystyki, dane statystyczne, statystyczny, statystyka publiczna
  pt: estatística, estatísticas, dados estatísticos, ?números, estatísticas oficiais
  ro: statistică, statistici, date statistice, cifre
  sk: štatistika, štatistické údaje, štatistický
  sl: statistika, statistični podatki, statistični, uradna statistika
  sv: statistik, statistiska uppgifter, siffror, statistisk, officiell statistik
  see: indicator, survey, statistical office, Eurostat
  see da: statistikbanken
  see fi: StatFin
  see pl: dane GUS
  see pt: Pordata
  see sv: statistikdatabas

statistical office:
  bg: статистически институт, НСИ
  cs: statistický úřad, ČSÚ
  da: danmarks statistik, statistikbureau
  de: Statistisches Bundesamt, Statistikamt, statistisches Landesamt, Destatis, Statistik Austria, Landesamt für Statistik
  el: στατιστική αρχή, ΕΛΣΤΑΤ, Ελληνική Στατιστική Αρχή
  en: statistical office
  es: instituto de estadística, INE
  et: statistikaamet, statistikaameti
  fi: tilastokeskus, tilastokeskuksen
  fr: institut de statistique
  ga: príomh-oifig staidrimh, CSO
  hr: državni zavod za statistiku, DZS
  hu: központi statisztikai hivatal, KSH
  it: istituto di statistica, ISTAT
  lt: valstybės duomenų agentūra, statistikos departamentas
  lv: centrālā statistikas pārvalde, ?CSP
  mt: uffiċċju nazzjonali tal-istatistika, NSO
  nl: bureau voor de statistiek, ?CBS, statbel
  pl: główny urząd statystyczny, GUS
  pt: instituto nacional de estatística, INE
  ro: institutul național de statistică, INS
  sk: štatistický úrad, ŠÚ SR
  sl: statistični urad, SURS
  sv: statistiska centralbyrån, SCB
  see: statistics, Eurostat
  see es: IDESCAT
  see et: stat.ee
  see lt: Oficialiosios statistikos portalas
  see lv: stat.gov.lv

Eurostat:
  bg: Евростат
  cs: Eurostat
  da: Eurostat
  de: Eurostat
  el: Eurostat
  en: Eurostat
  es: Eurostat
  et: Eurostat
  fi: Eurostat
  fr: Eurostat
  ga: Eurostat
  hr: Eurostat
  hu: Eurostat
  it: Eurostat
  lt: Eurostat
  lv: Eurostat
  mt: Eurostat
  nl: Eurostat
  pl: Eurostat
  pt: Eurostat
  ro: Eurostat
  sk: Eurostat
  sl: Eurostat
  sv: Eurostat
  see: statistical office, statistics
  broader: statistical office

population:
  bg: население, жители, брой на населението, колко жители, популация
  cs: obyvatelstvo, populace, počet obyvatel, obyvatelé, kolik obyvatel
  da: befolkning, folketal, indbyggere, befolkningstal, indbyggertal
  de: Bevölkerung, Einwohner, Einwohnerzahl, Bevölkerungsstand, Bevölkerungszahl, Einwohnerstatistik
  el: πληθυσμός, κάτοικοι, πληθυσμιακός
  en: population, inhabitants, residents, how many people, number of inhabitants
  es: población, habitantes, número de habitantes, cuántos habitantes, cifra de población
  et: rahvastik, elanikkond, rahvaarv, elanikud, elanikkonna
  fi: väestö, väkiluku, asukasluku, asukkaat, asukasmäärä, väkimäärä, asukas
  fr: population, habitants, nombre d'habitants, combien d'habitants
  ga: daonra, áitritheoirí, cónaitheoirí, cónaitheoir, cónaitheora
  hr: stanovništvo, broj stanovnika, stanovnici, stanovnik, koliko stanovnika, populacija
  hu: népesség, lakosság, lakosságszám, lakosok, lakosságszámok, lélekszám, lélekszámok
  it: popolazione, abitanti, popolazione residente, abitante, quanti abitanti, ?residenti
  lt: gyventojai, gyventojų skaičius, populiacija
  lv: iedzīvotāji, iedzīvotāju skaits, populācija
  mt: popolazzjoni, abitanti, residenti
  nl: bevolking, inwoners, inwoneraantal, inwonertal, bevolkingscijfers, bevolkingsaantal
  pl: ludność, mieszkańcy, liczba ludności, populacja, mieszkaniec, ilu mieszkańców
  pt: população, habitantes, população residente, quantos habitantes, número de habitantes, populacional
  ro: populație, locuitori, număr de locuitori, câți locuitori, populații
  sk: obyvateľstvo, počet obyvateľov, obyvatelia, koľko obyvateľov, populácia, populácií
  sl: prebivalstvo, število prebivalcev, prebivalci, prebivalec, koliko prebivalcev, populacija
  sv: befolkning, folkmängd, invånare, invånarantal, befolkningsmängd
  see: demography, census, population density, age structure, population change
  see mt: nies f'Malta

demography:
  bg: демография, демографски
  cs: demografie, demografický
  da: demografi, befolkningsudvikling
  de: Demografie, demografischer Wandel, Bevölkerungsentwicklung
  el: δημογραφία, δημογραφικός, δημογραφικά στοιχεία
  en: demography, demographics, demographic change
  es: demografía, demográfico
  et: demograafia, rahvastikumuutus, demograafiline, demograafilise
  fi: väestötiede, väestönkehitys, väestörakenne, väestötieteen, väestönkehityksen
  fr: démographie, démographique
  ga: déimeagrafaíocht, déimeagrafach, déimeagrafaíochta
  hr: demografija, demografski
  hu: demográfia, népmozgalom, demográfiai
  it: demografia, demografico
  lt: demografija, demografinis
  lv: demogrāfija, demogrāfisks
  mt: demografija, demografiku
  nl: demografie, bevolkingsontwikkeling
  pl: demografia, demograficzny
  pt: demografia, demográfico
  ro: demografie, demografic
  sk: demografia, demografický, demografií
  sl: demografija, demografski
  sv: demografi, befolkningsutveckling
  see: population, birth, death, migration, population change, population density

population density:
  bg: гъстота на населението
  cs: hustota zalidnění, hustota osídlení
  da: befolkningstæthed
  de: Bevölkerungsdichte, Einwohnerdichte
  el: πυκνότητα πληθυσμού
  en: population density, inhabitants per km2
  es: densidad de población, ?densidad, habitantes por km2, ?densidades
  et: rahvastikutihedus, asustustihedus
  fi: väestötiheys, asukastiheys, väestötiheyden, asukastiheyden
  fr: densité de population, ?densité, habitants au km2
  ga: dlús daonra
  hr: gustoća naseljenosti, gustoća stanovništva
  hu: népsűrűség
  it: densità di popolazione, densità abitativa, ?densità, abitanti per km2
  lt: gyventojų tankis, gyventojų tankumas
  lv: iedzīvotāju blīvums, apdzīvotības blīvums
  mt: densità tal-popolazzjoni
  nl: bevolkingsdichtheid
  pl: gęstość zaludnienia
  pt: densidade populacional, densidade, habitantes por km2
  ro: densitatea populației, densitate, locuitori pe km2
  sk: hustota zaľudnenia, hustota obyvateľstva
  sl: gostota prebivalstva, gostota poselitve
  sv: befolkningstäthet
  see: population, demography, population grid
  broader: population

population forecast:
  bg: прогноза за населението, демографска прогноза
  cs: populační prognóza, demografická prognóza
  da: befolkningsfremskrivning, befolkningsprognose
  de: Bevölkerungsprognose, Bevölkerungsvorausberechnung, Einwohnerprognose, Einwohnervorausberechnung
  el: πληθυσμιακές προβολές, πρόβλεψη πληθυσμού
  en: population forecast, population projection
  es: proyección de población, previsión demográfica
  et: rahvastikuprognoos
  fi: väestöennuste
  fr: projection de population, projections démographiques
  ga: réamh-mheastachán daonra, tuar daonra
  hr: projekcija stanovništva
  hu: népesség-előreszámítás, népességprognózis
  it: previsione demografica, proiezioni demografiche
  lt: gyventojų prognozė, demografinė prognozė
  lv: iedzīvotāju prognoze, demogrāfiskā prognoze
  mt: projezzjoni tal-popolazzjoni
  nl: bevolkingsprognose, bevolkingsvooruitzichten
  pl: prognoza ludności, prognoza demograficzna
  pt: projeção da população, projeções demográficas
  ro: proiecția populației, prognoză demografică
  sk: prognóza obyvateľstva, demografická prognóza
  sl: projekcije prebivalstva, demografska projekcija
  sv: befolkningsprognos, befolkningsframskrivning
  see: population, prediction, household forecast
  broader: demography

census:
  bg: преброяване на населението, преброяване
  cs: sčítání lidu, sčítání obyvatel, SLDB, sčítání
  da: folketælling
  de: Zensus, Volkszählung
  el: απογραφή πληθυσμού, απογραφή
  en: census, population census, population count
  es: censo, censo de población, censal
  et: rahvaloendus, rahvaloendused, REL
  fi: väestölaskenta, väestönlaskenta
  fr: recensement, recensement de la population
  ga: daonáireamh
  hr: popis stanovništva, popis, popis 2021
  hu: népszámlálás
  it: censimento, censimento della popolazione
  lt: gyventojų surašymas, surašymas
  lv: tautas skaitīšana
  mt: ċensiment, ċensiment tal-popolazzjoni
  nl: volkstelling, census
  pl: spis powszechny, spis ludności, narodowy spis, ?spis, NSP
  pt: censos, recenseamento da população, recenseamento, Censos 2021
  ro: recensământ, recensământul populației, recensăminte
  sk: sčítanie obyvateľov, sčítanie ľudu, sčítanie, SODB
  sl: popis prebivalstva, popis
  sv: folkräkning, folk- och bostadsräkning
  see: population, household, statistics, microcensus, census tract

microcensus:
  bg: Mikrozensus
  cs: Mikrozensus
  da: Mikrozensus
  de: Mikrozensus
  el: Mikrozensus
  en: microcensus
  es: Mikrozensus
  et: Mikrozensus
  fi: Mikrozensus
  fr: Mikrozensus
  ga: Mikrozensus
  hr: Mikrozensus
  hu: mikrocenzus
  it: Mikrozensus
  lt: Mikrozensus
  lv: Mikrozensus
  mt: Mikrozensus
  nl: Mikrozensus
  pl: Mikrozensus
  pt: Mikrozensus
  ro: Mikrozensus
  sk: Mikrozensus
  sl: Mikrozensus
  sv: Mikrozensus
  see: census, household survey
  broader: census

age:
  bg: възраст, възрастова група, възрастова структура, на колко години, възрастов
  cs: věk, věková skupina, věková struktura, věková, kolik let
  da: alder, aldersgruppe, aldersfordeling, ?gammel
  de: ?Alter, Altersgruppe, Altersstruktur
  el: ηλικία, ηλικιακή ομάδα, ηλικίες, ηλικιακός
  en: age, age group, age structure, age range
  es: edad, grupo de edad
  et: vanus, vanuserühm, vanusjaotus, vanused, vanuseline, vanuselise
  fi: ikä, ikäryhmä, ikärakenne, iät, ?vanha, iän, ikärakenteen
  fr: âge, tranche d'âge
  ga: aois, aoisghrúpa, aoiseanna, aoise
  hr: ?dob, dobna skupina, dobna struktura, godine starosti, koliko godina, dobni
  hu: életkor, korcsoport, korcsoportok, életkorok
  it: età, fascia di età, classi di età
  lt: amžius, amžiaus grupė, amžiaus
  lv: vecums, vecuma grupa
  mt: età, grupp ta' età, etajiet, snin
  nl: leeftijd, leeftijdsgroep, leeftijdsopbouw, leeftijdscategorie, ?oud
  pl: wiek, grupa wiekowa, struktura wieku, ?rocznik
  pt: idade, grupo etário, faixa etária
  ro: vârstă, grupă de vârstă
  sk: vek, veková skupina, veková štruktúra, koľko rokov, vekový
  sl: ?starost, starostna skupina, starostna struktura, koliko let, starostni, leta starosti
  sv: ålder, åldersgrupp, åldersfördelning, ?gammal
  see: population, older people, age structure, average age, child, age group

birth:
  bg: раждания, раждаемост, раждане на дете
  cs: narození, porodnost, živě narození, narozené děti
  da: fødsler, fødselsrate, født
  de: Geburten, Geburt, Geburtenrate, geboren, Geburtenzahlen
  el: γεννήσεις, γεννητικότητα, γέννηση, γέννα στατιστικά
  en: births, birth, birth rate, born, births per year
  es: nacimientos, natalidad, tasa de natalidad, nacer, bebés nacidos, nacidos
  et: sünnid, sündimus, sündimuskordaja, sündide arv
  fi: syntyneet, syntyvyys, elävänä syntyneet, syntymä, syntynyt
  fr: naissances, naissance, natalité, naître, taux de natalité, nés
  ga: breitheanna, breith, ráta breithe, rátaí breithe
  hr: rođenja, rođeni, natalitet, rođenje djeteta
  hu: születés, születésszám, élveszületés, született, születni
  it: nascite, natalità, nati, tasso di natalità
  lt: gimimai, gimstamumas, gimusieji
  lv: dzimstība, dzimušie, dzimšana
  mt: twelid, rata tat-twelid
  nl: geboorten, geboorte, geboortecijfer, geboren, baby geboren
  pl: urodzenia, narodziny, wskaźnik urodzeń, urodzenie dziecka
  pt: nascimentos, natalidade, nados-vivos, nascer, taxa de natalidade
  ro: nașteri, natalitate, născuți vii, rata natalității, naștere copil, născuți
  sk: narodenia, pôrodnosť, živonarodení, narodené deti
  sl: rojstva, rodnost, rojeni, nataliteta, rojstev
  sv: födslar, födda, nativitet, födelsetal
  see: demography, fertility, newborn, birth certificate, childbirth, given name, date of birth, births outside marriage
  see da: dåbsattest
  see de: Geburtenrückgang
  see el: υπογεννητικότητα
  see it: denatalità

death:
  bg: смъртност, умирания, починали, умрели, смърт
  cs: úmrtí, úmrtnost, zemřelí, smrt, zemřít
  da: dødsfald, dødelighed, døde, dødstal, afdøde
  de: Sterbefälle, Tod, Sterblichkeit, Todesfälle, gestorben, Tote, Verstorbene, Sterbezahlen
  el: θάνατοι, θνησιμότητα, θάνατος, θάνατος στατιστικά, αποβιώσεις
  en: deaths, mortality, mortality rate, death, dead, died, fatalities
  es: defunciones, mortalidad, muerte, fallecidos, tasa de mortalidad
  et: surmad, suremus, surm, surnud
  fi: kuolleet, kuolleisuus, kuolema, kuollut, kuolleisuuden
  fr: décès, mortalité, ?mort, taux de mortalité, mourir
  ga: básanna, bás, mortlaíocht, bháis, mortlaíochta
  hr: smrtnost, umrli, smrt, umrijeti, mortalitet
  hu: halálozás, halálesetek, halál, halott, halottak, meghalt, elhunyt
  it: decessi, mortalità, morti, deceduti, tasso di mortalità
  lt: mirtys, mirtingumas, mirusieji, mirčio
  lv: mirstība, mirušie, nāve, miršana
  mt: imwiet, mewt, mortalità, mejtin
  nl: sterfte, overlijden, sterfgevallen, sterftecijfer, overleden, doden
  pl: zgony, umieralność, śmiertelność, śmierć, umrzeć, zmarli
  pt: óbitos, mortalidade, mortes, morrer, falecidos, taxa de mortalidade
  ro: decese, mortalitate, deces, decedați, moarte, morți, rata mortalității
  sk: úmrtia, úmrtnosť, zomretí, smrť, zomrieť, zomrel
  sl: umrljivost, umrli, smrt, umreti, smrtnost
  sv: dödsfall, dödlighet, döda, avlidna, avliden, dödstal
  see: demography, cause of death, cemetery, death certificate

life expectancy:
  bg: продължителност на живота, очаквана продължителност на живота
  cs: naděje dožití, střední délka života
  da: levetid, forventet levetid, middellevetid
  de: Lebenserwartung
  el: προσδόκιμο ζωής
  en: life expectancy
  es: esperanza de vida
  et: oodatav eluiga
  fi: elinajanodote, elinikä, eliniän
  fr: espérance de vie
  ga: ionchas saoil
  hr: očekivano trajanje života, očekivani životni vijek
  hu: várható élettartam
  it: speranza di vita, aspettativa di vita
  lt: tikėtina gyvenimo trukmė, vidutinė gyvenimo trukmė
  lv: paredzamais mūža ilgums, vidējais mūža ilgums
  mt: stennija tal-għomor, tul ta' ħajja mistenni
  nl: levensverwachting
  pl: oczekiwana długość życia, średnia długość życia, trwanie życia, długość życia
  pt: esperança de vida
  ro: speranța de viață, speranța de viață la naștere
  sk: stredná dĺžka života, očakávaná dĺžka života
  sl: pričakovano trajanje življenja, pričakovana življenjska doba
  sv: förväntad livslängd, medellivslängd
  see: death, demography, life table
  broader: demography

marriage:
  bg: бракове, брак, женени
  cs: sňatky, manželství
  da: vielser, ægteskab, ?gift
  de: Eheschließungen, Ehe, verheiratet, Ehen, Heirat, Hochzeiten, Trauungen
  el: γάμοι
  en: marriage, married
  es: matrimonios, matrimonio, casados, bodas
  et: abielud, abielu
  fi: avioliitto, vihityt, naimisissa
  fr: mariage, mariages, nombre de mariages
  ga: pósadh, póstaí
  hr: brakovi, brak
  hu: házasság, házasságkötések, házas
  it: matrimoni, matrimonio, sposati
  lt: santuoka, santuokos, susituokę
  lv: laulības, laulība
  mt: żwieġ, żwiġijiet, miżżewġin
  nl: huwelijk, huwelijken, getrouwd
  pl: małżeństwa, małżeństwo, małżeństw, śluby, zawarte małżeństwa
  pt: casamentos, casamento, casados
  ro: căsătorii, căsătorie
  sk: sobáše, manželstvo
  sl: sklenitve zakonskih zvez, zakonska zveza
  sv: äktenskap, giftermål
  see: wedding, demography, marital status, family, divorced, spouse, divorce rate
  see bg: съпруг
  see cs: manžel, manželka, svatby a rozvody
  see et: perekonnaseisuandmed
  see fr: pacsé
  see hr: muž
  see sk: manžel, manželka, manželiek
  see sl: mož, žena

divorce:
  bg: разводи, развод
  cs: rozvod, rozvést se, rozvod manželství
  da: skilsmisse
  de: Scheidung, Ehescheidung, geschiedene Ehen
  el: διαζύγιο, διαζύγια
  en: divorce
  es: divorcio
  et: lahutus, abielulahutused, lahutused, abielulahutus
  fi: avioero
  fr: divorce
  ga: colscaradh
  hr: razvod, razvod braka, razvesti se
  hu: válás
  it: divorzio, divorzi
  lt: ?skyrybos, ištuokos, skyrybų skaičius
  lv: šķiršanās, laulības šķiršana, šķirties
  mt: divorzju
  nl: echtscheiding, ?scheiding, echtscheidingen
  pl: rozwody, rozwieść się, rozwód
  pt: divórcio
  ro: divorț, divorțuri
  sk: rozvod, rozvod manželstva
  sl: razveza, ločitve, razveza zakonske zveze, ločitev, ločiti se
  sv: skilsmässa
  see: divorce rate, family law, alimony, child custody, child adoption, child maintenance, shared custody, divorced

migration:
  bg: миграция, мигранти
  cs: migrace, migrant
  da: migration, flytninger
  de: Migration, ?Wanderungen, Migranten
  el: μετανάστευση, μετανάστες, μεταναστευτικός
  en: migration, migrant
  es: migración, migrantes, flujos migratorios
  et: ränne, rändeandmed, migratsioon
  fi: muuttoliike, siirtolaiset
  fr: migrations, flux migratoires
  ga: imirce, imircigh, imirceach
  hr: migracija, migranti
  hu: vándorlás, migráció, migránsok
  it: migrazione, flussi migratori
  lt: migracija, migrantai
  lv: migrācija, migranti
  mt: migrazzjoni, migranti
  nl: migratie, migranten
  pl: migracja, migranci, migrant
  pt: migração, migrantes, fluxos migratórios
  ro: migrație
  sk: migrácia, migrant
  sl: migracije, migrant
  sv: migration, flyttningar, migranter
  see: refugee, population, immigration, emigration, integration of immigrants

immigration:
  bg: имиграция
  cs: přistěhovalectví, imigrace
  da: indvandring
  de: Zuwanderung, Einwanderung
  el: εισερχόμενη μετανάστευση
  en: immigration
  es: inmigración
  et: sisseränne
  fi: maahanmuutto, muuttaminen maahan
  fr: immigration
  ga: inimirce
  hr: useljavanje
  hu: bevándorlás
  it: immigrazione
  lt: imigracija
  lv: imigrācija
  mt: immigrazzjoni
  nl: immigratie, inwijking
  pl: imigracja
  pt: imigração
  ro: imigrație
  sk: prisťahovalectvo, imigrácia
  sl: priseljevanje
  sv: invandring
  see: migration, emigration, foreign population, migration background, net migration, change of residence, immigrant
  broader: migration

immigrant:
  bg: имигрант
  cs: imigrant, přistěhovalec
  da: indvandrere
  de: Einwanderer, Zuwanderer, Zugewanderte
  el: εισερχόμενοι μετανάστες
  en: immigrants, immigrant
  es: inmigrante, inmigrantes, población inmigrante
  et: sisserändajad, immigrant, immigrandid
  fi: maahanmuuttajat
  fr: immigrés, population immigrée
  ga: inimircigh
  hr: imigrant, doseljenici
  hu: bevándorló
  it: immigrati, popolazione immigrata
  lt: imigrantai
  lv: imigranti
  mt: immigranti
  nl: immigranten, nieuwkomers
  pl: imigranci, imigrant
  pt: imigrantes, população imigrante
  ro: imigranți
  sk: imigrant, prisťahovalec
  sl: priseljenci, priseljenec
  sv: invandrare
  see: immigration, foreign population, migration background, integration of immigrants, migration

emigration:
  bg: емиграция
  cs: emigrace
  da: udvandring, emigration
  de: Auswanderung
  el: αποδημία
  en: emigration
  es: emigración
  et: väljaränne
  fi: maastamuutto
  fr: émigration
  ga: eisimirce
  hr: iseljavanje
  hu: kivándorlás
  it: emigrazione
  lt: emigracija
  lv: emigrācija, izbraukšana
  mt: emigrazzjoni
  nl: emigratie, uitwijking
  pl: emigracja
  pt: emigração
  ro: emigrație
  sk: emigrácia
  sl: izseljevanje
  sv: utvandring
  see: migration, immigration, citizens abroad, out-migration, net migration, change of residence, population change, emigrant
  broader: migration

emigrant:
  bg: емигранти
  cs: emigrant, vystěhovalec
  da: udvandrere
  de: Auswanderer, Ausgewanderte
  el: απόδημοι
  en: emigrant
  es: emigrantes, emigrante
  et: väljarändajad
  fi: maastamuuttajat
  fr: émigré
  ga: eisimircigh
  hr: iseljenici
  hu: kivándorló
  it: emigrati
  lt: emigrantai
  lv: emigranti
  mt: emigranti
  nl: emigrant
  pl: emigranci
  pt: emigrantes
  ro: emigranți
  sk: emigrant, vysťahovalec
  sl: izseljenci
  sv: utvandrare
  see: emigration, citizens abroad, out-migration, migration

foreign population:
  bg: чужденци, чужди граждани, чужденец
  cs: cizí státní příslušníci, počet cizinců, cizinci, cizinec
  da: udenlandske statsborgere, udlændinge
  de: Ausländer, ausländische Bevölkerung, Ausländeranteil, Ausländerin
  el: αλλοδαποί, ξένοι υπήκοοι, ξένοι
  en: foreign population, foreign residents, foreigners, foreign nationals, foreign-born
  es: población extranjera, extranjeros, residentes extranjeros, extranjero residente
  et: välisriigi kodanikud, välismaalased, välismaalane
  fi: ulkomaalaiset, ulkomaan kansalaiset, ulkomaalainen
  fr: population étrangère, étrangers
  ga: náisiúnaigh eachtracha, eachtrannaigh, eachtrannach
  hr: strani državljani, stranci, stranac, strankinja
  hu: külföldi állampolgárok, külföldiek, külföldi lakosok
  it: stranieri residenti, popolazione straniera, cittadini stranieri, stranieri
  lt: užsieniečiai, užsienio piliečiai, užsienietis
  lv: ārvalstnieki, ārzemnieki, ārvalstu pilsoņi
  mt: barranin, popolazzjoni barranija
  nl: buitenlandse bevolking, buitenlanders
  pl: cudzoziemcy, obcokrajowcy, cudzoziemiec, obcokrajowiec
  pt: população estrangeira, estrangeiros residentes, estrangeiros
  ro: străini, cetățeni străini, cetățean străin
  sk: cudzí štátni príslušníci, zahraniční obyvatelia, cudzinci, cudzinec
  sl: tujci, tuji državljani, tujec, tujka
  sv: utländska medborgare, utlänningar, utländsk, utrikes födda, utlandsfödda
  see: migration, citizenship, migration background, immigration, population
  broader: population
  see da: herkomst
  see fi: vieraskieliset
  see nl: allochtonen
  see pl: Ukraińcy w Polsce
  see ro: imigranți în România

economy:
  bg: икономика, икономически, стопанство, стопански
  cs: ekonomika, hospodářství, ekonomický, hospodářský
  da: økonomi, økonomisk, erhvervsliv, samfundsøkonomi
  de: Wirtschaft, Volkswirtschaft, wirtschaftlich, ökonomisch, Ökonomie
  el: ?οικονομία, οικονομικός, οικονομικά στοιχεία, εθνική οικονομία
  en: economy, economic
  es: economía, económico
  et: majandus, majanduslik, majandusandmed
  fi: talous, kansantalous, taloudellinen, taloustilanne, talouden, kansantalouden, taloudellisen
  fr: économie, économique
  ga: geilleagar, eacnamaíocht, eacnamaíoch, geilleagair, eacnamaíochta
  hr: gospodarstvo, ekonomija, gospodarski, ekonomski
  hu: ?gazdaság, gazdasági, gazdasági helyzet
  it: economia, ?economico
  lt: ekonomika, ?ūkis, ekonominis
  lv: ekonomika, tautsaimniecība, ekonomisks, saimniecība valsts
  mt: ekonomija, ekonomiku
  nl: economie, economisch, economieën
  pl: gospodarka, ekonomia, gospodarczy, gospodarek, ekonomiczny
  pt: economia, econômico
  ro: economie, economic
  sk: ekonomika, hospodárstvo, ekonomický, hospodársky
  sl: gospodarstvo, ekonomija, gospodarski, ekonomski
  sv: ekonomi, ekonomisk, näringsliv, ekonomin, ekonomiskt läge
  see: gross domestic product, economic indicator, company, business cycle
  see bg: икономист
  see cs: ekonom
  see en: economics, economist
  see hr: ekonomist
  see hu: közgazdaságtan, közgazdaság
  see pl: ekonomista, ekonomiści
  see ro: economist
  see sk: ekonóm, ekonóma
  see sl: ekonomist

gross domestic product:
  bg: брутен вътрешен продукт, БВП, БВП на човек, БВП на глава
  cs: hrubý domácí produkt, HDP, HDP na obyvatele
  da: bruttonationalprodukt, BNP, BNP per indbygger
  de: Bruttoinlandsprodukt, BIP, Wirtschaftsleistung
  el: ακαθάριστο εγχώριο προϊόν, ΑΕΠ, ΑΕΠ ανά κάτοικο
  en: gross domestic product, GDP, GDP per capita
  es: producto interior bruto, PIB, PIB per cápita
  et: sisemajanduse koguprodukt, SKP, SKT, sisemajanduse koguprodukti
  fi: bruttokansantuote, BKT, bkt asukasta kohden
  fr: produit intérieur brut, PIB, PIB par habitant
  ga: olltáirgeacht intíre, OTI, GDP
  hr: bruto domaći proizvod, BDP, BDP po stanovniku
  hu: bruttó hazai termék, GDP
  it: prodotto interno lordo, PIL, PIL pro capite
  lt: bendrasis vidaus produktas, BVP
  lv: iekšzemes kopprodukts, IKP
  mt: prodott domestiku gross, PDG, GDP
  nl: bruto binnenlands product, BBP, bbp per inwoner
  pl: produkt krajowy brutto, PKB, PKB na mieszkańca, PKB na osobę
  pt: produto interno bruto, PIB, PIB per capita
  ro: produs intern brut, PIB, PIB pe locuitor
  sk: hrubý domáci produkt, HDP, HDP na obyvateľa
  sl: bruto domači proizvod, BDP, BDP na prebivalca
  sv: bruttonationalprodukt, BNP, BNP per capita
  see: economy, economic growth, national accounts, value added, purchasing power parity
  broader: economic indicator
  see nl: bruto nationaal product

economic growth:
  bg: икономически растеж, ръст на БВП
  cs: hospodářský růst, ekonomický růst, růst HDP
  da: økonomisk vækst, vækst
  de: Wirtschaftswachstum, ?Wachstumsrate
  el: οικονομική ανάπτυξη, ?ανάπτυξη, ρυθμός ανάπτυξης
  en: economic growth, ?growth, GDP growth
  es: crecimiento económico, ?crecimiento
  et: majanduskasv
  fi: talouskasvu
  fr: croissance économique, ?croissance
  ga: fás eacnamaíoch
  hr: gospodarski rast, rast BDP-a
  hu: gazdasági növekedés
  it: crescita economica, crescita del PIL, ?crescita
  lt: ekonomikos augimas
  lv: ekonomiskā izaugsme, ekonomikas izaugsme
  mt: tkabbir ekonomiku
  nl: economische groei
  pl: wzrost gospodarczy, wzrost PKB
  pt: crescimento econômico, ?crescimento
  ro: creștere economică, creștere PIB
  sk: hospodársky rast, ekonomický rast, rast HDP
  sl: gospodarska rast, rast BDP
  sv: ekonomisk tillväxt, tillväxt
  see: gross domestic product, economy, business cycle, economic recovery
  see pt: retoma económica

business cycle:
  bg: икономически цикъл
  cs: hospodářský cyklus
  da: konjunktur
  de: Konjunktur
  el: οικονομικός κύκλος
  en: business cycle
  es: coyuntura económica, ?coyuntura
  et: majandustsükkel
  fi: suhdanne, suhdanteen
  fr: conjoncture
  ga: timthriall gnó
  hr: poslovni ciklus
  hu: konjunktúra, konjunktúrák
  it: congiuntura
  lt: verslo ciklas
  lv: ekonomikas cikls
  mt: ċiklu ekonomiku
  nl: conjunctuur
  pl: koniunktura
  pt: conjuntura
  ro: ciclu economic
  sk: hospodársky cyklus
  sl: gospodarski cikel
  sv: konjunktur
  see: economic growth, economy

national accounts:
  bg: национални сметки
  cs: národní účty
  da: nationalregnskab
  de: volkswirtschaftliche Gesamtrechnung, VGR
  el: εθνικοί λογαριασμοί
  en: national accounts
  es: cuentas nacionales, contabilidad nacional
  et: rahvamajanduse arvepidamine, rahvamajanduse arvepidamise
  fi: kansantalouden tilinpito
  fr: comptes nationaux, comptabilité nationale
  ga: cuntais náisiúnta
  hr: nacionalni računi
  hu: nemzeti számlák
  it: conti nazionali, contabilità nazionale
  lt: nacionalinės sąskaitos
  lv: nacionālie konti
  mt: kontijiet nazzjonali
  nl: nationale rekeningen
  pl: rachunki narodowe
  pt: contas nacionais
  ro: conturi naționale
  sk: národné účty
  sl: nacionalni računi
  sv: nationalräkenskaper
  see: gross domestic product, economy, balance of payments

balance of payments:
  bg: платежен баланс
  cs: platební bilance
  da: betalingsbalance
  de: Zahlungsbilanz
  el: ισοζύγιο πληρωμών
  en: balance of payments
  es: balanza de pagos
  et: maksebilanss
  fi: maksutase
  fr: balance des paiements
  ga: comhardú íocaíochtaí
  hr: platna bilanca
  hu: fizetési mérleg
  it: bilancia dei pagamenti
  lt: mokėjimų balansas
  lv: maksājumu bilance
  mt: bilanċ tal-pagamenti
  nl: betalingsbalans
  pl: bilans płatniczy
  pt: balança de pagamentos
  ro: balanță de plăți
  sk: platobná bilancia
  sl: plačilna bilanca
  sv: betalningsbalans
  see: national accounts

economic indicator:
  bg: икономически показател
  cs: ekonomický ukazatel
  da: økonomisk indikator
  de: Wirtschaftsindikator, Konjunkturindikator
  el: οικονομικός δείκτης
  en: economic indicator
  es: indicador económico
  et: majandusnäitaja
  fi: talousindikaattori
  fr: indicateur économique
  ga: táscaire eacnamaíoch
  hr: gospodarski pokazatelj
  hu: gazdasági mutató
  it: indicatore economico
  lt: ekonominis rodiklis
  lv: ekonomiskais rādītājs
  mt: indikatur ekonomiku
  nl: economische indicator
  pl: wskaźnik gospodarczy
  pt: indicador económico
  ro: indicator economic
  sk: ekonomický ukazovateľ
  sl: gospodarski kazalnik
  sv: ekonomisk indikator
  see: economy, indicator, business climate, consumer confidence, seasonal adjustment

business climate:
  bg: бизнес климат
  cs: konjunkturální průzkum
  da: konjunkturbarometer
  de: Geschäftsklima
  el: οικονομικό κλίμα
  en: business climate, business confidence
  es: clima empresarial, confianza empresarial
  et: konjunktuuribaromeeter
  fi: suhdannebarometri
  fr: climat des affaires
  ga: muinín ghnó
  hr: poslovna klima
  hu: üzleti hangulat
  it: clima di fiducia, fiducia delle imprese
  lt: verslo pasitikėjimas
  lv: uzņēmējdarbības klimats
  mt: fiduċja tan-negozju
  nl: ondernemersvertrouwen
  pl: klimat koniunktury
  pt: clima económico
  ro: climat de afaceri
  sk: konjunkturálny prieskum
  sl: gospodarska klima
  sv: konjunkturbarometer
  see: economic indicator, business tendency survey, consumer confidence
  broader: economic indicator

consumer confidence:
  bg: доверие на потребителите
  cs: důvěra spotřebitelů
  da: forbrugertillid
  de: Verbrauchervertrauen, Konsumklima
  el: καταναλωτική εμπιστοσύνη
  en: consumer confidence
  es: confianza del consumidor
  et: tarbijate kindlustunne
  fi: kuluttajien luottamus
  fr: confiance des ménages
  ga: muinín tomhaltóirí
  hr: potrošačko povjerenje
  hu: fogyasztói bizalom
  it: fiducia dei consumatori
  lt: vartotojų pasitikėjimas
  lv: patērētāju konfidence
  mt: fiduċja tal-konsumatur
  nl: consumentenvertrouwen
  pl: koniunktura konsumencka, nastroje konsumentów
  pt: confiança dos consumidores
  ro: încrederea consumatorilor
  sk: spotrebiteľská dôvera
  sl: zaupanje potrošnikov
  sv: konsumentförtroende
  see: economic indicator, business climate
  broader: economic indicator

average wage:
  bg: работна заплата, средна заплата, средна работна заплата
  cs: průměrná mzda, průměrný plat
  da: gennemsnitsløn, lønstatistik
  de: Verdienst, Durchschnittslohn, Durchschnittsgehalt, Durchschnittseinkommen, durchschnittlicher Verdienst
  el: μέσος μισθός, μισθοί Ελλάδα, μισθολογικός
  en: average wage, wage statistics, average salary
  es: salario medio, sueldo medio
  et: keskmine palk, keskmine brutopalk
  fi: keskipalkka, ansiotaso, keskituloinen, keskituloisen
  fr: salaire moyen, ?rémunération
  ga: meánphá
  hr: prosječna plaća
  hu: átlagkereset, átlagbér, átlagfizetés, keresetek, átlagkeresetek
  it: retribuzione media, stipendio medio, stipendi medi, salario medio
  lt: vidutinis atlyginimas, vidutinis darbo užmokestis, vidutinė alga
  lv: vidējā alga, atalgojums, vidējā darba samaksa
  mt: paga medja
  nl: gemiddeld loon, modaal inkomen, gemiddeld salaris
  pl: przeciętne wynagrodzenie, średnia krajowa, średnia pensja, średniej krajowych, średnie zarobki
  pt: salário médio, remuneração, salário médio mensal, ordenado médio
  ro: salariu mediu, câștig salarial, salarii medii, salariul mediu
  sk: priemerná mzda, priemerný plat
  sl: povprečna plača
  sv: medellön, lönestatistik, genomsnittslön, snittlön
  see: income, employment, minimum wage, median wage, payroll, salary
  broader: salary

minimum wage:
  bg: минимална заплата, минималка, МРЗ
  cs: minimální mzda, minimálka
  da: mindsteløn
  de: Mindestlohn
  el: κατώτατος μισθός, βασικός μισθός, κατώτατος
  en: minimum wage
  es: salario mínimo, SMI
  et: alampalk, miinimumpalk, alampalga, miinimumpalga
  fi: minimipalkka
  fr: salaire minimum, SMIC
  ga: íosphá, pá íosta
  hr: minimalna plaća, minimalac, minimalna, minimalca
  hu: minimálbér
  it: salario minimo
  lt: minimalus atlyginimas, minimali alga, MMA
  lv: minimālā alga, minimālā darba samaksa
  mt: paga minima, minimum wage, paga minima nazzjonali
  nl: minimumloon
  pl: płaca minimalna, najniższa krajowa, minimalna krajowa, minimalne wynagrodzenie
  pt: salário mínimo, salário mínimo nacional
  ro: salariu minim, salariu minim pe economie, salariul minim
  sk: minimálna mzda, minimálny plat
  sl: minimalna plača, minimalna, minimalna plača neto
  sv: minimilön
  see: average wage, median wage, salary
  broader: salary

median wage:
  bg: медианна заплата
  cs: mediánová mzda
  da: medianløn
  de: Medianlohn
  el: διάμεσος μισθός
  en: median wage, median salary
  es: salario mediano
  et: mediaanpalk
  fi: mediaanipalkka
  fr: salaire médian
  ga: pá airmheánach
  hr: medijalna plaća
  hu: mediánbér
  it: salario mediano
  lt: darbo užmokesčio mediana
  lv: algas mediāna
  mt: paga medjana
  nl: mediaan loon
  pl: mediana wynagrodzeń
  pt: salário mediano
  ro: salariu median
  sk: mediánová mzda
  sl: mediana plač
  sv: medianlön
  see: average wage, minimum wage
  broader: salary

gender pay gap:
  bg: разлика в заплащането между половете
  cs: rozdíl v odměňování žen a mužů, gender pay gap
  da: ligeløn, lønforskel mellem kønnene
  de: Verdienstunterschied, Gender Pay Gap, Lohnlücke, Entgeltgleichheit, Lohngleichheit, Lohnschere
  el: μισθολογικό χάσμα, χάσμα αμοιβών
  en: gender pay gap, equal pay, pay gap
  es: brecha salarial, igualdad salarial, diferencia salarial
  et: sooline palgalõhe, palgalõhe
  fi: sukupuolten palkkaero, palkkaero, samapalkkaisuus, samapalkkaisuuden
  fr: écart salarial, inégalités salariales, écart de salaire, égalité salariale
  ga: bearna phá inscne, pá comhionann
  hr: razlika u plaćama između spolova, rodni jaz u plaćama
  hu: nemek közötti bérszakadék, bérszakadék
  it: divario retributivo di genere, gender pay gap, parità retributiva, disparità salariale, differenza salariale
  lt: lyčių atlyginimų atotrūkis, darbo užmokesčio atotrūkis
  lv: darba samaksas atšķirība, vienāda darba samaksa
  mt: differenza fil-paga bejn is-sessi
  nl: loonkloof, gelijke beloning
  pl: luka płacowa, równość wynagrodzeń
  pt: disparidade salarial, igualdade salarial, diferença salarial, desigualdade salarial
  ro: diferența de remunerare, egalitate salarială, diferență salarială
  sk: rodový mzdový rozdiel, rovnosť v odmeňovaní
  sl: plačna vrzel, plačna vrzel med spoloma
  sv: lönegap, löneskillnad
  see: average wage, gender equality
  see fr: index égalité
  see sv: lönekartläggning
  broader: inequality

poverty:
  bg: бедност, риск от бедност, беден, бедни, мизерия
  cs: chudoba, riziko chudoby, chudý, bída
  da: fattigdom, lavindkomst, fattig
  de: Armut, Armutsgefährdung, ?arm, arme Menschen, Arme
  el: φτώχεια, κίνδυνος φτώχειας, φτωχός
  en: poverty, risk of poverty, poor, poor people
  es: pobreza, riesgo de pobreza, pobre
  et: vaesus, suhteline vaesus, vaesusrisk
  fi: köyhyys, pienituloisuus, köyhä, vähävarainen, köyhyyden
  fr: pauvreté, taux de pauvreté, pauvre
  ga: bochtaineacht
  hr: siromaštvo, rizik od siromaštva, siromašan, siromašni, bijeda
  hu: szegénység, szegény
  it: povertà, rischio di povertà, povero, indigenza
  lt: skurdas, skurdo rizika, skurstantys, neturtas
  lv: nabadzība, nabadzības risks, nabadzīgs, trūcīgs
  mt: faqar, riskju ta' faqar, foqra, fqir
  nl: armoede, armoederisico, arm, arme gezinnen, armoederisico's, kansarmoede
  pl: ubóstwo, zagrożenie ubóstwem, bieda, biedny, ubogi, ubodzy
  pt: pobreza, risco de pobreza, pobre
  ro: sărăcie, risc de sărăcie
  sk: chudoba, riziko chudoby, chudobný, bieda
  sl: revščina, tveganje revščine, reven, revni, revež
  sv: fattigdom, ekonomisk utsatthet, fattig
  see: income, child poverty, social exclusion, poverty line, inequality, social benefits, poverty risk
  see en: deprivation
  see es: AROPE
  see fr: précarité
  see ga: díothacht, díothachta

social exclusion:
  bg: социално изключване
  cs: sociální vyloučení
  da: social udstødelse
  de: soziale Ausgrenzung
  el: κοινωνικός αποκλεισμός
  en: social exclusion
  es: exclusión social
  et: sotsiaalne tõrjutus
  fi: syrjäytyminen
  fr: exclusion sociale
  ga: eisiamh sóisialta
  hr: socijalna isključenost
  hu: társadalmi kirekesztés
  it: esclusione sociale, emarginazione
  lt: socialinė atskirtis
  lv: sociālā atstumtība
  mt: esklużjoni soċjali
  nl: sociale uitsluiting
  pl: wykluczenie społeczne
  pt: exclusão social
  ro: excluziune socială
  sk: sociálne vylúčenie
  sl: socialna izključenost
  sv: social utestängning
  see: poverty, social inclusion, child poverty, poverty line

inequality:
  bg: неравенство, подоходно неравенство
  cs: nerovnost, příjmová nerovnost
  da: ulighed, indkomstulighed
  de: Ungleichheit, Einkommensverteilung, soziale Ungleichheit, Schere arm reich
  el: ανισότητα, εισοδηματική ανισότητα
  en: inequality, income distribution, unequal, wealth gap
  es: desigualdad, distribución de la renta, desigualdades, desigualdad social
  et: ebavõrdsus, sissetulekute ebavõrdsus
  fi: eriarvoisuus, tuloerot, tulonjako, eriarvoisuuden, tulonjaon
  fr: inégalités, inégalité, inégal, inégalités sociales
  ga: éagothroime, neamhionannas, dáileadh ioncaim, neamhionannais
  hr: nejednakost, dohodovna nejednakost
  hu: egyenlőtlenség, jövedelemegyenlőtlenség
  it: disuguaglianza, disuguaglianze, distribuzione del reddito, disparità, diseguaglianze, disuguaglianza sociale
  lt: nelygybė, pajamų nelygybė
  lv: nevienlīdzība, ienākumu nevienlīdzība
  mt: inugwaljanza, distribuzzjoni tad-dħul
  nl: ongelijkheid, inkomensverdeling, inkomensongelijkheid
  pl: nierówność, nierówności dochodowe
  pt: desigualdade, desigualdade de rendimento, desigualdade social
  ro: inegalitate, inegalitatea veniturilor, inegalitate socială
  sk: nerovnosť, príjmová nerovnosť
  sl: neenakost, dohodkovna neenakost
  sv: ojämlikhet, inkomstfördelning
  see: poverty, income, wealth, Gini coefficient

Gini coefficient:
  bg: коефициент на Джини
  cs: Giniho koeficient
  da: Gini-koefficient
  de: Gini-Koeffizient
  el: Gini
  en: Gini coefficient
  es: índice de Gini
  et: Gini koefitsient
  fi: Gini-kerroin
  fr: indice de Gini
  ga: comhéifeacht Gini
  hr: Ginijev koeficijent
  hu: Gini-együttható
  it: indice di Gini
  lt: Gini koeficientas
  lv: Džini koeficients
  mt: koeffiċjent ta' Gini
  nl: Gini-coëfficiënt
  pl: współczynnik Giniego
  pt: coeficiente de Gini
  ro: coeficient Gini
  sk: Giniho koeficient
  sl: Ginijev količnik
  sv: Gini-koefficient
  see: inequality
  broader: inequality

wealth:
  bg: богатство, имущество на домакинствата, богат, имущество
  cs: bohatství, majetek domácností, bohatý, majetek, majetku
  da: formue, formuefordeling, rig, rigdom
  de: Vermögen, Vermögensverteilung, Wohlstand, Reichtum, ?reich
  el: πλούτος, περιουσία νοικοκυριών
  en: wealth, household wealth, net worth, rich, rich people, wealthy
  es: riqueza, riqueza de los hogares, rico, patrimonio de hogares
  et: rikkus, leibkondade vara, jõukus
  fi: varallisuus, kotitalouksien varallisuus, rikas, rikkaus, rikkaat, varallisuuden
  fr: richesse, patrimoine des ménages, riche, fortune
  ga: saibhreas, saibhreas teaghlach, saibhris
  hr: bogatstvo, imovina kućanstava, bogat, imovina
  hu: vagyon, háztartások vagyona, gazdag
  it: ricchezza, ricchezza delle famiglie, ricco, patrimonio familiare
  lt: namų ūkių turtas, gyventojų turtas
  lv: bagātība, mājsaimniecību turība, turība
  mt: ġid, ġid tal-familji
  nl: vermogen, vermogensverdeling, rijkdom, ?rijk
  pl: bogactwo, majątek gospodarstw domowych, zamożność, bogaty, ?majątek, ?majątku
  pt: riqueza, riqueza das famílias, fortuna, rico, ricos
  ro: avere, bogăție
  sk: bohatstvo, majetok domácností, bohatý, majetok, majetku
  sl: premoženje, premoženje gospodinjstev, bogastvo, bogat
  sv: förmögenhet, rikedom, hushållens förmögenhet, rik
  see: income, inequality
  see da: millionærer
  see de: Millionäre
  see fi: miljonäärit
  see hu: milliomos
  see nl: miljonairs
  see sv: miljonärer

household spending:
  bg: потребление, разходи на домакинствата
  cs: spotřeba domácností, výdaje domácností
  da: husholdningernes forbrug, privatforbrug, forbrugsundersøgelse
  de: Konsumausgaben, private Konsumausgaben
  el: δαπάνες νοικοκυριών, καταναλωτικές δαπάνες
  en: household spending, consumer expenditure, household budget survey
  es: gasto de los hogares, consumo de los hogares
  et: leibkonna kulutused, tarbimiskulutused
  fi: kulutusmenot, kotitalouksien kulutus
  fr: dépenses des ménages, consommation des ménages
  ga: caiteachas teaghlach
  hr: potrošnja kućanstava
  hu: háztartások fogyasztása, háztartási kiadások
  it: consumi delle famiglie, spesa delle famiglie
  lt: namų ūkių išlaidos, vartojimo išlaidos
  lv: mājsaimniecību izdevumi, patēriņa izdevumi
  mt: nefqa tal-familji, konsum tal-familji
  nl: consumptieve bestedingen, huishoudelijke uitgaven
  pl: wydatki gospodarstw domowych, spożycie indywidualne
  pt: despesas das famílias, consumo das famílias
  ro: cheltuielile gospodăriilor, consum final
  sk: výdavky domácností, spotreba domácností
  sl: poraba gospodinjstev, izdatki gospodinjstev
  sv: hushållens utgifter, hushållens konsumtion
  see: household, income, purchasing power parity

labour market:
  bg: пазар на труда
  cs: trh práce
  da: arbejdsmarked
  de: Arbeitsmarkt
  el: αγορά εργασίας
  en: labour market, job market, labor market
  es: mercado laboral, mercado de trabajo
  et: tööturg, tööturu
  fi: työmarkkinat
  fr: marché du travail, marché de l'emploi
  ga: margadh saothair
  hr: tržište rada
  hu: munkaerőpiac
  it: mercato del lavoro
  lt: darbo rinka
  lv: darba tirgus
  mt: suq tax-xogħol
  nl: arbeidsmarkt
  pl: rynek pracy, rynku pracy
  pt: mercado de trabalho
  ro: piața muncii
  sk: trh práce
  sl: trg dela
  sv: arbetsmarknad
  see: employment, unemployment, labour force, employment rate, job vacancy, undeclared work
  see es: EPA
  see fr: actifs occupés

labour force:
  bg: работна сила
  cs: pracovní síla
  da: arbejdsstyrke
  de: Erwerbspersonen, Arbeitskräfte, Erwerbsbevölkerung
  el: εργατικό δυναμικό
  en: labour force, workforce, labor force, active population
  es: población activa
  et: tööjõud
  fi: työvoima
  fr: population active, main-d'œuvre
  ga: lucht saothair
  hr: radna snaga
  hu: munkaerő
  it: forza lavoro, forze di lavoro, popolazione attiva
  lt: darbo jėga
  lv: darbaspēks
  mt: forza tax-xogħol
  nl: beroepsbevolking
  pl: siła robocza, aktywność zawodowa, aktywni zawodowo
  pt: população ativa, força de trabalho
  ro: forță de muncă, populație activă
  sk: pracovná sila
  sl: delovna sila
  sv: arbetskraft
  see: labour market, employment, working age, activity rate, economically inactive

employment:
  bg: заетост, заети лица
  cs: zaměstnanost, zaměstnání, zaměstnat
  da: beskæftigelse, beskæftigede, ansættelse, arbejde, arbejdspladser
  de: Beschäftigung, Erwerbstätigkeit, Beschäftigte, Arbeitsplätze, Arbeit, Erwerbstätige, Beschäftigtenzahl, Mitarbeiterzahl, sozialversicherungspflichtig Beschäftigte
  el: απασχόληση, απασχολούμενοι, εργασία
  en: employment, employed persons, employment rate, ?work
  es: empleo, ocupados, tasa de empleo, puestos de trabajo
  et: tööhõive, hõivatud, hõive, töökohtade arv
  fi: työllisyys, työlliset, työ, työssäkäyvä, työpaikkojen määrä
  fr: emploi, taux d'emploi, ?emplois, travailler
  ga: fostaíocht, ráta fostaíochta, fostaíochta
  hr: zaposlenost, zaposleni, zaposliti
  hu: foglalkoztatás, foglalkoztatottság, foglalkoztatottak, ?munka
  it: occupazione, occupati, tasso di occupazione, ?impiego, lavorare, posti di lavoro, addetti
  lt: užimtumas, užimti gyventojai, dirbantieji
  lv: nodarbinātība, nodarbinātie, strādājošie
  mt: impjieg, impjegati
  nl: werkgelegenheid, arbeid, werkzame personen, ?werk, werkenden, arbeidsplaatsen, tewerkstelling
  pl: zatrudnienie, pracujący, zatrudnić, pracować, miejsca pracy, zatrudnieni, zatrudnionych
  pt: emprego, população empregada, postos de trabalho
  ro: ocuparea forței de muncă, populație ocupată, ?lucru, muncă
  sk: zamestnanosť, zamestnanie, zamestnať
  sl: zaposlenost, zaposlitev, delovno aktivni, zaposleni
  sv: sysselsättning, sysselsatta, anställning, arbetsplatser
  see: labour market, unemployment, employer, employee, average wage, staff, employment rate
  broader: labour market
  see bg: наемам служители
  see es: afiliados seguridad social, afiliados a la seguridad social

employee:
  bg: наети лица, служител, работник
  cs: zaměstnanec, zaměstnanci, pracovník
  da: ansatte
  de: Arbeitnehmer
  el: εργαζόμενοι
  en: employee, workers
  es: empleado, trabajadores, asalariados
  et: töötajad
  fi: työntekijä
  fr: salariés, employé, travailleurs
  ga: fostaí, fostaithe, oibrithe, oibrí
  hr: zaposlenik, zaposlenici, radnik
  hu: munkavállaló, dolgozók
  it: dipendenti
  lt: ?darbuotojas
  lv: darbinieks
  mt: ħaddiema, impjegat
  nl: werknemers, loontrekkenden
  pl: pracownik, pracownicy
  pt: trabalhadores
  ro: angajați, muncitori, salariați
  sk: zamestnanec, zamestnanci, pracovník
  sl: delavec, delavci, delojemalec
  sv: anställda, arbetstagare
  see: employment, employer, staff

unemployment:
  bg: безработица, безработен, безработни, без работа
  cs: nezaměstnanost, nezaměstnaní, bez práce
  da: arbejdsløshed, ledighed, ledige, arbejdsløs
  de: Arbeitslosigkeit, Arbeitslose, Arbeitslosenquote, Erwerbslosigkeit, Arbeitslosenzahlen
  el: ανεργία, άνεργος, ποσοστό ανεργίας
  en: unemployment, unemployed, unemployment rate, jobless
  es: desempleo, paro, parados, tasa de paro, desempleado, parado, paro registrado
  et: töötus, töötud, töötuse määr, tööpuudus
  fi: työttömyys, työttömät, työttömyysaste, työtön
  fr: chômage, chômeur, taux de chômage
  ga: dífhostaíocht, ráta dífhostaíochta, dífhostaithe, gan obair, dífhostaíochta
  hr: nezaposlenost, nezaposleni, stopa nezaposlenosti, bez posla
  hu: munkanélküliség, munkanélküli, munkanélküliségi ráta, munkanélküliek
  it: disoccupazione, disoccupati, tasso di disoccupazione
  lt: nedarbas, bedarbis, nedarbo lygis
  lv: bezdarbs, bezdarbnieks, bezdarba līmenis
  mt: qgħad, rata tal-qgħad, qiegħed
  nl: werkloosheid, werklozen, werkloosheidspercentage, werkloosheidscijfers
  pl: bezrobocie, bezrobotni, stopa bezrobocia
  pt: desemprego, desempregados, taxa de desemprego
  ro: șomaj, șomer, rata șomajului
  sk: nezamestnanosť, nezamestnaní, miera nezamestnanosti, bez práce
  sl: brezposelnost, brezposelni, stopnja brezposelnosti, brez dela
  sv: arbetslöshet, arbetslösa, arbetslös, arbetslöshetssiffror, utan jobb
  see: labour market, employment, job search, unemployment benefit, jobseeker, short-time work
  broader: labour market
  see da: a-kasse
  see fi: työkkäri
  see sv: a-kassa

unemployment benefit:
  bg: обезщетение за безработица
  cs: podpora v nezaměstnanosti
  da: dagpenge
  de: Arbeitslosengeld
  el: επίδομα ανεργίας, ταμείο ανεργίας
  en: unemployment benefit
  es: cobrar el paro, prestación por desempleo, subsidio de desempleo
  et: töötushüvitis
  fi: työttömyyskorvaus, työttömyyspäiväraha
  fr: allocation chômage, assurance chômage
  ga: liúntas cuardaitheora poist, dól
  hr: naknada za nezaposlene
  hu: munkanélküli segély, álláskeresési járadék
  it: NASPI, indennità di disoccupazione, ASpI
  lt: nedarbo išmoka
  lv: bezdarbnieka pabalsts
  mt: benefiċċju tal-qgħad
  nl: ?WW, werkloosheidsuitkering, WW-uitkering
  pl: zasiłek dla bezrobotnych
  pt: subsídio de desemprego, fundo de desemprego, seguro-desemprego
  ro: ajutor de șomaj, indemnizație de șomaj
  sk: dávka v nezamestnanosti
  sl: nadomestilo za brezposelnost
  sv: arbetslöshetsersättning
  see: unemployment
  see it: disoccupazione agricola
  broader: social benefits

working time:
  bg: отработено време
  cs: pracovní doba, úvazek, úvazku
  da: arbejdstid, arbejdstimer
  de: Arbeitszeit, Arbeitsstunden
  el: ωράριο εργασίας, ώρες εργασίας
  en: working time, hours worked, working hours
  es: jornada laboral, horas trabajadas, ?jornada
  et: tööaeg, töötunnid, tööaja korraldus
  fi: työaika, työajat
  fr: temps de travail, durée du travail, horaires de travail
  ga: am oibre, uaireanta oibre
  hr: radni sati
  hu: munkaidő, munkaórák
  it: orario di lavoro, ore lavorate
  lt: dirbtas laikas, darbo valandų skaičius, darbo grafikas savaitei
  lv: nostrādātās stundas, darba stundas
  mt: ħin tax-xogħol, sigħat tax-xogħol
  nl: arbeidstijd, gewerkte uren
  pl: czas pracy, godziny pracy
  pt: tempo de trabalho, jornada de trabalho
  ro: timp de muncă, ore lucrate, program de muncă, program de lucru
  sk: pracovný čas, úväzok, úväzku
  sl: delovne ure, opravljene ure
  sv: arbetstid, arbetade timmar
  see: employment, part-time, overtime, full-time, average wage, temporary work
  see el: τετραήμερη εργασία
  see fr: 35 heures, RTT
  see pl: etat pracy

part-time:
  bg: непълно работно време, половин работен ден
  cs: zkrácený úvazek, poloviční úvazek, částečný úvazek
  da: deltidsarbejde, deltid
  de: Teilzeit, Teilzeitbeschäftigte
  el: μερική απασχόληση
  en: part-time work, part time, part-time
  es: tiempo parcial, media jornada, jornada parcial
  et: osaline tööaeg
  fi: osa-aikatyö, osa-aikainen, osa-aikaisen
  fr: temps partiel
  ga: obair pháirtaimseartha, páirtaimseartha
  hr: rad u nepunom radnom vremenu, pola radnog vremena, skraćeno radno vrijeme
  hu: részmunkaidő, négyórás munka
  it: tempo parziale, part time
  lt: ne visas darbo laikas, pusė etato
  lv: nepilns darba laiks, pusslodze
  mt: xogħol part-time, part-time
  nl: deeltijdwerk, deeltijd, parttime, deeltijds
  pl: niepełny etat, pół etatu, część etatu, niepełnozatrudnieni
  pt: tempo parcial, part-time
  ro: normă parțială, part-time
  sk: čiastočný úväzok, polovičný úväzok
  sl: krajši delovni čas, polovični delovni čas, polovičen delavnik
  sv: deltid, deltidsarbete
  see: working time, overtime, full-time, Minijob
  broader: employment

overtime:
  bg: извънреден труд, извънреден, извънредни
  cs: přesčas
  da: overarbejde
  de: Überstunden, Mehrarbeit
  el: υπερωρίες, υπερωρία
  en: overtime
  es: horas extraordinarias, horas extra
  et: ületunnitöö, ületunnid
  fi: ylityö
  fr: heures supplémentaires
  ga: ragobair
  hr: prekovremeni rad, prekovremeni
  hu: túlóra, túlórák
  it: ?straordinario, lavoro straordinario
  lt: viršvalandžiai
  lv: virsstundas
  mt: sahra, overtime
  nl: overwerk, overuren
  pl: nadgodziny, godziny nadliczbowe
  pt: horas extraordinárias, horas extra
  ro: ore suplimentare
  sk: nadčas
  sl: nadure
  sv: övertid
  see: working time, part-time, full-time
  broader: working time

self-employment:
  bg: самонаети лица, свободна практика, фрийлансър, самоосигуряващ се, самоосигуряващ, свободна професия
  cs: osoba samostatně výdělečně činná, OSVČ, živnostník, freelancer, na volné noze, živnostníci
  da: selvstændige, freelancer, selvstændig erhvervsdrivende, egen virksomhed
  de: Selbstständige, Freiberufler, Freelancer, Selbstständigkeit, Freelancerin, selbständig, freiberuflich
  el: αυτοαπασχολούμενοι, ελεύθερος επαγγελματίας, μπλοκάκι, αυτοαπασχόληση
  en: self-employment, self-employed, freelancer, sole trader, work for yourself
  es: autónomos, trabajador autónomo, trabajo por cuenta propia, freelance, hacerse autónomo, altas de autónomos, autónomo
  et: füüsilisest isikust ettevõtja, FIE, vabakutseline, vabakutselised
  fi: yksinyrittäjä, freelancer, itsensätyöllistäjä, freelance, kevytyrittäjä
  fr: travailleur indépendant, ?indépendants, auto-entrepreneur, freelance, autoentrepreneur, micro-entrepreneur
  ga: féinfhostaíocht, féinfhostaithe, féinfhostaíochta
  hr: samozaposleni, samozapošljavanje, slobodno zanimanje, freelancer, paušalni obrt, samostalna djelatnost
  hu: önfoglalkoztató, egyéni vállalkozó, szabadúszó, freelancer, katás
  it: lavoro autonomo, lavoratori autonomi, libero professionista, freelance, ?autonomi
  lt: savarankiškas darbas, savarankiškai dirbantys, laisvai samdomas, freelancer
  lv: pašnodarbinātie, pašnodarbinātais, ārštata darbinieks, frīlanceris
  mt: persuni li jaħdmu għal rashom, freelancer, self-employed, freelancers, jaħdem għal rasu
  nl: zelfstandige, zzp, freelancer, zzp'er, freelance
  pl: samozatrudnienie, działalność gospodarcza jednoosobowa, freelancer, samozatrudniony, freelancerzy, własna działalność, jednoosobowa działalność
  pt: trabalhador independente, trabalho independente, recibos verdes, freelancer, autónomo, trabalhador autônomo
  ro: liber profesionist, persoană fizică autorizată, PFA, lucrător independent, freelancer, deschid PFA, ?independent
  sk: samostatne zárobkovo činná osoba, SZČO, živnostník, živnostníci, freelancer, na voľnej nohe
  sl: samozaposleni, samostojni podjetnik, samozaposlitev, espe, freelancer, samostojno podjetništvo, samozaposlitve
  sv: egenföretagare, frilansare, egenanställning, frilans, enskild firma
  see: employment, company, small business, sole proprietorship, entrepreneur
  broader: employment
  see cs: švarcsystém
  see es: cuota de autónomos
  see fr: micro-entreprise
  see it: partita IVA forfettaria

labour shortage:
  bg: недостиг на работна ръка, недостиг на кадри, липса на кадри, липса на работници
  cs: nedostatek pracovníků, nedostatek pracovních sil
  da: mangel på arbejdskraft, arbejdskraftmangel
  de: Fachkräftemangel, Arbeitskräftemangel, Engpassberufe, Personalmangel
  el: έλλειψη εργατικού δυναμικού, έλλειψη προσωπικού
  en: labour shortage, skills shortage, shortage occupations, labor shortage, staff shortage, lack of staff
  es: escasez de mano de obra, falta de personal, falta de trabajadores, escasez de personal
  et: tööjõupuudus
  fi: työvoimapula, osaajapula
  fr: pénurie de main-d'œuvre, métiers en tension, difficultés de recrutement, manque de personnel
  ga: ganntanas saothair, ganntanas scileanna
  hr: nedostatak radne snage, deficitarna zanimanja, manjak radnika
  hu: munkaerőhiány, hiányszakmák
  it: carenza di manodopera, carenza di personale, mancanza di personale
  lt: darbuotojų trūkumas, darbo jėgos trūkumas
  lv: darbaspēka trūkums
  mt: nuqqas ta' ħaddiema, nuqqas ta' ħiliet
  nl: arbeidskrapte, personeelstekort, krapteberoepen, tekort aan personeel, knelpuntberoepen
  pl: niedobór pracowników, zawody deficytowe, brak pracowników
  pt: escassez de mão de obra, falta de trabalhadores, falta de mão de obra, falta de pessoal
  ro: deficit de forță de muncă, lipsa forței de muncă, lipsă de personal, lipsa muncitorilor
  sk: nedostatok pracovnej sily, nedostatkové profesie
  sl: pomanjkanje delovne sile, deficitarni poklici, primanjkuje delavcev
  sv: arbetskraftsbrist, kompetensbrist, bristyrken, personalbrist
  see: labour market, skills, job vacancy
  see de: gefragte Berufe
  broader: labour market

labour costs:
  bg: разходи за труд
  cs: náklady práce, mzdové náklady
  da: arbejdsomkostninger
  de: Arbeitskosten
  el: κόστος εργασίας
  en: labour costs
  es: costes laborales, coste salarial
  et: tööjõukulud
  fi: työvoimakustannukset
  fr: coût du travail
  ga: costais saothair
  hr: trošak rada
  hu: munkaerőköltség
  it: costo del lavoro
  lt: darbo sąnaudos
  lv: darbaspēka izmaksas
  mt: spejjeż tax-xogħol
  nl: loonkosten, arbeidskosten
  pl: koszty pracy
  pt: custo do trabalho, custo laboral
  ro: costul forței de muncă
  sk: náklady práce, mzdové náklady
  sl: stroški dela
  sv: arbetskraftskostnad
  see: economy, average wage, labour productivity

labour productivity:
  bg: производителност на труда
  cs: produktivita práce
  da: arbejdsproduktivitet
  de: Arbeitsproduktivität
  el: παραγωγικότητα της εργασίας
  en: labour productivity
  es: productividad laboral
  et: tööviljakus
  fi: työn tuottavuus
  fr: productivité du travail
  ga: táirgiúlacht saothair
  hr: produktivnost rada
  hu: munkatermelékenység
  it: produttività del lavoro
  lt: darbo produktyvumas, darbo našumas
  lv: darba ražīgums
  mt: produttività tax-xogħol
  nl: arbeidsproductiviteit
  pl: produktywność pracy, wydajność pracy
  pt: produtividade do trabalho
  ro: productivitatea muncii
  sk: produktivita práce
  sl: produktivnost dela
  sv: arbetsproduktivitet
  see: labour costs, competitiveness, productivity
  broader: productivity

business statistics:
  bg: бизнес статистика, брой предприятия
  cs: podniková statistika, počet podniků
  da: erhvervsstatistik, antal virksomheder, virksomhedsstatistik
  de: Unternehmensstatistik, Anzahl der Unternehmen
  el: στατιστικές επιχειρήσεων, αριθμός επιχειρήσεων
  en: business statistics, business demography, number of enterprises
  es: estadísticas de empresas, demografía empresarial, número de empresas
  et: ettevõtlusstatistika, ettevõtete arv, majandusüksused
  fi: yritystilasto, yritysten määrä
  fr: statistiques d'entreprises, démographie des entreprises
  ga: staidreamh gnó, líon fiontar
  hr: poslovne statistike, broj poduzeća, poslovna demografija
  hu: vállalkozásstatisztika, vállalkozások száma, vállalkozásdemográfia, vállalkozásstatisztikai, vállalkozásdemográfiai
  it: statistiche sulle imprese, demografia d'impresa, numero di imprese
  lt: verslo statistika, įmonių skaičius, verslo demografija
  lv: uzņēmējdarbības statistika, uzņēmumu skaits, uzņēmumu demogrāfija
  mt: statistika tan-negozju, numru ta' intrapriżi
  nl: bedrijfsstatistiek, aantal bedrijven, bedrijvendemografie
  pl: statystyka przedsiębiorstw, liczba przedsiębiorstw, podmioty gospodarki narodowej
  pt: estatísticas das empresas, demografia das empresas, número de empresas
  ro: statistica întreprinderilor, numărul întreprinderilor, demografia întreprinderilor
  sk: podniková štatistika, počet podnikov, demografia podnikov
  sl: poslovna statistika, število podjetij, demografija podjetij
  sv: företagsstatistik, antal företag
  see: company, statistics, economic activity, new businesses, turnover, company size, business demography

economic activity:
  bg: икономическа дейност, отрасъл, бранш, отрасли
  cs: ekonomická činnost, odvětví, obor podnikání, ?obor
  da: branche, erhvervsgren, sektor
  de: Wirtschaftszweig, Branche, Wirtschaftssektor
  el: οικονομική δραστηριότητα, κλάδος, κλάδοι οικονομίας, δραστηριότητα επιχείρησης
  en: economic activity, economic sector, business sector
  es: actividad económica, sector económico
  et: tegevusala, majandusharu
  fi: toimiala, elinkeino, ?ala
  fr: activité économique, secteur d'activité
  ga: gníomhaíocht eacnamaíoch, earnáil eacnamaíoch
  hr: gospodarska djelatnost, gospodarski sektor, ?djelatnost, grana gospodarstva
  hu: gazdasági tevékenység, ágazat, ágazatok, szektor, iparág
  it: attività economica, settore economico, settore di attività
  lt: ekonominė veikla, veiklos rūšis, ūkio šaka
  lv: saimnieciskā darbība, nozare, darbības veids
  mt: attività ekonomika, settur ekonomiku, setturi ekonomiċi
  nl: economische activiteit, bedrijfstak, ?sector, branche
  pl: działalność gospodarcza, branża, ?sektor, ?działalność
  pt: atividade económica, setor de atividade
  ro: activitate economică, ramură economică, domeniu de activitate, sectoare economice
  sk: ekonomická činnosť, odvetvie
  sl: gospodarska dejavnost, panoga, ?dejavnost
  sv: näringsgren, bransch, näringsgrenar, sektorer
  see: business statistics, company, statistical classification, NACE, service sector

NACE:
  bg: класификация на икономическите дейности, КИД, NACE
  cs: CZ-NACE, NACE
  da: branchekode, NACE
  de: Wirtschaftszweigklassifikation, NACE
  el: ?ΚΑΔ, NACE
  en: industry classification, NACE, industry code, NACE code
  es: CNAE, código CNAE, NACE
  et: EMTAK, NACE
  fi: toimialaluokitus, toimialaluokituksen, NACE
  fr: code NAF, code APE, NACE
  ga: NACE
  hr: NKD, NACE
  hu: TEÁOR, NACE
  it: codice ATECO, ATECO, NACE
  lt: EVRK, NACE
  lv: NACE
  mt: NACE
  nl: SBI-code, NACE, SBI, NACEBEL
  pl: PKD, kod PKD, NACE
  pt: ?CAE, código CAE, CNAE, NACE
  ro: CAEN, cod CAEN, coduri CAEN, NACE
  sk: SK NACE, NACE
  sl: SKD, NACE
  sv: SNI-kod, NACE
  see: economic activity, statistical classification
  broader: statistical classification

statistical classification:
  bg: статистическа класификация, номенклатура, кодов списък
  cs: klasifikace, číselník, nomenklatura
  da: klassifikation, nomenklatur, kodeliste
  de: statistische Klassifikation, Systematik, Codeliste, Schlüsselverzeichnis
  el: στατιστική ταξινόμηση, ονοματολογία, κατάλογος κωδικών
  en: statistical classification, nomenclature, code list
  es: clasificación estadística, nomenclatura, lista de códigos
  et: statistiline klassifikaator, klassifikaator, koodiloend
  fi: tilastoluokitus, luokitus, koodisto, tilastoluokituksen, luokituksen
  fr: nomenclature, classification statistique, liste de codes
  ga: aicmiú staidrimh, ainmníocht, liosta cód, ainmníochta
  hr: statistička klasifikacija, nomenklatura, šifrarnik, šifrarnici
  hu: statisztikai osztályozás, nómenklatúra, kódlista, nómenklatúrák
  it: classificazione statistica, nomenclatura, lista di codici
  lt: statistinis klasifikatorius, klasifikatorius, nomenklatūra, kodų sąrašas
  lv: statistiskā klasifikācija, klasifikators, nomenklatūra
  mt: klassifikazzjoni statistika, nomenklatura, lista tal-kodiċijiet
  nl: statistische classificatie, nomenclatuur, codelijst
  pl: klasyfikacja statystyczna, nomenklatura, słownik kodów
  pt: classificação estatística, nomenclatura, lista de códigos
  ro: clasificare statistică, nomenclator, listă de coduri
  sk: štatistická klasifikácia, číselník, nomenklatúra
  sl: statistična klasifikacija, nomenklatura, šifrant
  sv: statistisk klassifikation, nomenklatur, kodlista
  see: economic activity, statistics

survey:
  bg: проучване, анкета, анкетно проучване, анкети
  cs: průzkum, dotazníkové šetření, anketa, průzkumy
  da: spørgeskemaundersøgelse, rundspørge, undersøgelse
  de: Umfrage, Befragung, Erhebung
  el: έρευνα πεδίου, δειγματοληπτική έρευνα
  en: survey, poll, surveys
  es: encuesta, sondeo
  et: küsitlus, uuring, küsitlused
  fi: kyselytutkimus, kysely, kyselytutkimukset
  fr: enquête, sondage
  ga: suirbhé, suirbhéanna
  hr: anketa, anketno istraživanje, anketirati
  hu: felmérés, megkérdezés
  it: sondaggio, indagine statistica, ?indagine
  lt: apklausa, anketa
  lv: aptauja, apsekojums
  mt: stħarriġ, survey, surveys
  nl: enquête, peiling, enquêtes, bevraging
  pl: ankieta, sondaż, badanie ankietowe, ankietować, ankietowanie
  pt: inquérito, sondagem, ?sondagens, enquete
  ro: sondaj, anchetă statistică
  sk: prieskum, anketa, zisťovanie, ankiet
  sl: anketa, anketna raziskava, anketirati
  sv: enkät, enkätundersökning, enkäter, undersökning
  see: opinion poll, statistics, sample, questionnaire
  see fi: haastattelu

questionnaire:
  bg: въпросник, въпросници
  cs: dotazník
  da: spørgeskema
  de: Fragebogen
  el: ερωτηματολόγιο, ερωτηματολόγια
  en: questionnaire
  es: cuestionario
  et: ankeet, küsimustik, ankeedid
  fi: kyselylomake
  fr: questionnaire
  ga: ceistneoir, ceistneoirí, ceistneora
  hr: upitnik, upitnici
  hu: kérdőív
  it: questionario
  lt: klausimynas
  lv: anketa
  mt: kwestjonarju
  nl: vragenlijst
  pl: kwestionariusz
  pt: questionário
  ro: chestionar, chestionare
  sk: dotazník
  sl: vprašalnik
  sv: frågeformulär
  see: survey, opinion poll

opinion poll:
  bg: обществено мнение, социологическо проучване
  cs: průzkum veřejného mínění, veřejné mínění
  da: meningsmåling, holdningsundersøgelse
  de: Meinungsumfrage, öffentliche Meinung
  el: δημοσκόπηση, κοινή γνώμη, γκάλοπ, έρευνα γνώμης, δημοσκοπική έρευνα
  en: opinion poll, public opinion
  es: sondeo de opinión, opinión pública, barómetro de opinión
  et: arvamusküsitlus, avalik arvamus, arvamusuuring, arvamusküsitlused
  fi: mielipidetutkimus, mielipidekysely, gallup, mielipidetutkimuksen
  fr: sondage d'opinion, opinion publique
  ga: pobalbhreith, tuairim an phobail
  hr: ispitivanje javnog mnijenja, javno mnijenje
  hu: közvélemény-kutatás, közvélemény
  it: sondaggio d'opinione, opinione pubblica
  lt: visuomenės nuomonės apklausa, viešoji nuomonė
  lv: sabiedriskās domas aptauja, sabiedriskā doma
  mt: stħarriġ tal-opinjoni, opinjoni pubblika, sondaġġ
  nl: opiniepeiling, publieke opinie
  pl: badanie opinii publicznej, opinia publiczna
  pt: sondagem de opinião, opinião pública, pesquisa de opinião
  ro: sondaj de opinie, opinie publică
  sk: prieskum verejnej mienky, verejná mienka
  sl: javnomnenjska raziskava, javno mnenje
  sv: opinionsundersökning, opinionsmätning, opinionssiffror
  see: survey, election, election poll, Eurobarometer, questionnaire
  see da: exitpoll
  see es: CIS
  see hr: crobarometar
  see pl: CBOS
  broader: survey

election poll:
  bg: предизборно проучване
  cs: volební průzkum, průzkum preferencí, volební preference
  da: valgmåling
  de: Wahlumfrage, Sonntagsfrage, Wahlprognose
  el: πρόθεση ψήφου
  en: election poll, voting intention
  es: encuesta electoral, sondeos electorales, intención de voto
  et: erakondade reiting
  fi: kannatusmittaus, puolueiden kannatus, kannatusmittauksen
  fr: intentions de vote, sondages politiques, baromètre politique
  ga: pobalbhreith toghcháin
  hr: izborne ankete
  hu: pártpreferencia, pártpreferenciák
  it: sondaggi politici, sondaggi elettorali, intenzioni di voto
  lt: apklausa prieš rinkimus, partijų reitingai
  lv: partiju reitingi
  mt: surveys politiċi
  nl: verkiezingspeiling
  pl: sondaż wyborczy
  pt: sondagem eleitoral, sondagens eleitorais, intenção de voto
  ro: sondaje electorale, intenție de vot
  sk: prieskum preferencií, volebné preferencie
  sl: volilne ankete, anketa volitve
  sv: väljarbarometer, väljarstöd
  see: opinion poll, election
  broader: opinion poll

Eurobarometer:
  bg: Евробарометър
  cs: Eurobarometr
  da: Eurobarometer
  de: Eurobarometer
  el: Ευρωβαρόμετρο
  en: Eurobarometer
  es: Eurobarómetro
  et: Eurobaromeeter
  fi: Eurobarometri
  fr: Eurobaromètre
  ga: Eorabharaiméadar
  hr: Eurobarometar
  hu: Eurobarométer
  it: Eurobarometro
  lt: Eurobarometras
  lv: Eirobarometrs
  mt: Ewrobarometru
  nl: Eurobarometer
  pl: Eurobarometr
  pt: Eurobarómetro
  ro: Eurobarometru
  sk: Eurobarometer
  sl: Eurobarometer
  sv: Eurobarometer
  see: opinion poll
  broader: opinion poll

sample:
  bg: извадка, представителна извадка
  cs: výběrový vzorek, reprezentativní vzorek, výběrové šetření, ?vzorek
  da: stikprøve, repræsentativ stikprøve
  de: Stichprobe, repräsentative Stichprobe
  el: δειγματοληψία, δείγμα πληθυσμού, δείγμα
  en: statistical sample, sampling, survey sample
  es: muestra estadística, muestreo, ?muestra
  et: valim, valikuuring
  fi: otos, otanta, otantatutkimus, otoksen, otantatutkimuksen
  fr: échantillon, échantillonnage
  ga: sampla staidrimh, sampláil, samplála
  hr: statistički uzorak, uzorkovanje, ?uzorak
  hu: statisztikai minta, mintavétel, reprezentatív minta
  it: campione statistico, campionamento, ?campione
  lt: imtis, reprezentatyvi imtis, imčių
  lv: izlase, reprezentatīva izlase
  mt: kampjun statistiku, kampjunar
  nl: steekproef, representatieve steekproef
  pl: próba losowa, próba statystyczna, próba reprezentatywna, ?próba
  pt: amostra, amostragem
  ro: eșantion, eșantionare, eșantioane, mostră
  sk: výberová vzorka, reprezentatívna vzorka, ?vzorka, výberových vzoriek, reprezentatívnych vzoriek
  sl: statistični vzorec, vzorčenje, ?vzorec
  sv: urval, stickprov, urvalsundersökning
  see: survey, statistics, probability
  see en: sample size
  see es: tamaño muestral
  see fr: panel représentatif

indicator:
  bg: показател, индикатор, ключови показатели, KPI
  cs: ukazatel, indikátor, klíčový ukazatel, KPI
  da: nøgletal, indikator, indikatorer, KPI, måltal
  de: Indikator, Kennzahl, Kennzahlen, KPI, Kennziffer, Messgröße
  el: δείκτης, δείκτες, δείκτης απόδοσης
  en: indicator, key figure, metric, KPI, KPIs
  es: indicador, indicadores, indicador clave, KPI
  et: näitaja, indikaator, võtmenäitaja
  fi: indikaattori, tunnusluku, mittari, tunnusluvut, KPI
  fr: indicateur, indicateurs, chiffres clés, KPI
  ga: táscaire, táscairí, príomhfhigiúir
  hr: pokazatelj, indikator, ključni pokazatelji, KPI
  hu: mutató, mutatószám, indikátor, mutatószámok, KPI
  it: indicatore, indicatori, indicatore chiave, KPI
  lt: rodiklis, rodikliai, indikatorius
  lv: rādītājs, indikators, rādītāji
  mt: indikatur, indikaturi
  nl: indicator, kerncijfers, kengetal, KPI, kencijfers
  pl: wskaźnik, wskaźniki, miernik, KPI
  pt: indicador, indicadores, indicador-chave, KPI
  ro: indicator, indicatori, indicator cheie, KPI
  sk: ukazovateľ, indikátor, kľúčový ukazovateľ, KPI
  sl: kazalnik, kazalec, kazalniki, KPI, kazalca
  sv: indikator, nyckeltal, mätetal, indikatorer, KPI
  see: statistics, index, comparison, economic indicator, development goals
  general: true

index:
  bg: индекс, съставен индекс
  cs: index, souhrnný index
  da: indeks, indekstal
  de: Index, Indexwert, Indizes
  el: σύνθετος δείκτης
  en: statistical index, composite index, index number, ?index
  es: índice compuesto, número índice, índice, índices
  et: indeks, indeksid
  fi: indeksi, indeksit, indeksiluku, indeksiluvun
  fr: indice, indice composite
  ga: innéacs, innéacs ilchodach
  hr: indeks, kompozitni indeks
  hu: index, összetett index
  it: numero indice, indice composito, ?indice, ?indici
  lt: indeksas, sudėtinis indeksas
  lv: indekss, saliktais indekss
  mt: indiċi, indiċi kompost
  nl: indexcijfer, indexcijfers, samengestelde index
  pl: indeks, indeks złożony
  pt: índice composto, número-índice, índice, índices
  ro: indice, indice compozit, indici, indicele
  sk: index, súhrnný index
  sl: indeks, sestavljeni indeks
  sv: index, indextal
  see: indicator, price index
  see el: ευρετήριο

quality of life:
  bg: качество на живот, благосъстояние
  cs: kvalita života
  da: livskvalitet, trivsel
  de: Lebensqualität, Wohlbefinden
  el: ποιότητα ζωής, ευημερία
  en: quality of life, well-being, wellbeing
  es: calidad de vida, bienestar
  et: elukvaliteet, heaolu, elukvaliteedi
  fi: elämänlaatu, hyvinvointi, elämänlaadun, hyvinvoinnin
  fr: qualité de vie, bien-être de la population
  ga: cáilíocht beatha, dea-bhail
  hr: kvaliteta života, dobrobit
  hu: életminőség, jóllét
  it: qualità della vita, vivibilità
  lt: gyvenimo kokybė, gerovė
  lv: dzīves kvalitāte, labklājība
  mt: kwalità tal-ħajja, benesseri
  nl: levenskwaliteit, leefbaarheid, welzijn, brede welvaart
  pl: jakość życia, dobrostan
  pt: qualidade de vida, bem estar
  ro: calitatea vieții, bunăstare
  sk: kvalita života
  sl: kakovost življenja, blaginja
  sv: livskvalitet, välbefinnande
  see: income, health, standard of living, life satisfaction, survey, liveability
  see da: lykke
  see el: ευτυχία
  see en: happiness
  see it: benessere equo e sostenibile, BES
  see lt: laimės indeksas

standard of living:
  bg: жизнен стандарт
  cs: životní úroveň
  da: levevilkår
  de: Lebensstandard
  el: βιοτικό επίπεδο, βιοτικό επίπεδο ζωής
  en: living conditions, standard of living
  es: condiciones de vida
  et: elatustase
  fi: elinolot
  fr: conditions de vie, niveau de vie
  ga: dálaí maireachtála
  hr: životni standard
  hu: életszínvonal, életkörülmények
  it: condizioni di vita
  lt: gyvenimo sąlygos, gyvenimo lygis
  lv: dzīves apstākļi
  mt: kundizzjonijiet tal-għajxien
  nl: levensstandaard
  pl: warunki życia
  pt: condições de vida, condição de vida
  ro: condiții de viață, nivel de trai
  sk: životná úroveň, životné podmienky
  sl: življenjski pogoji
  sv: levnadsförhållanden
  see: quality of life, life satisfaction

life satisfaction:
  bg: удовлетвореност от живота
  cs: spokojenost se životem
  da: livstilfredshed
  de: Lebenszufriedenheit
  el: ικανοποίηση από τη ζωή
  en: life satisfaction
  es: satisfacción con la vida
  et: rahulolu eluga
  fi: tyytyväisyys elämään
  fr: satisfaction dans la vie
  ga: sástacht saoil
  hr: zadovoljstvo životom
  hu: élettel való elégedettség
  it: soddisfazione per la vita
  lt: pasitenkinimas gyvenimu
  lv: apmierinātība ar dzīvi
  mt: sodisfazzjon bil-ħajja
  nl: levenstevredenheid
  pl: zadowolenie z życia
  pt: satisfação com a vida
  ro: satisfacția față de viață
  sk: spokojnosť so životom
  sl: zadovoljstvo z življenjem
  sv: livstillfredsställelse
  see: quality of life, standard of living
  broader: quality of life

education level:
  bg: образователно равнище, завършено образование
  cs: úroveň vzdělání, dosažené vzdělání
  da: uddannelsesniveau, højest fuldførte uddannelse
  de: Bildungsstand, Bildungsabschluss, Schulabschluss
  el: επίπεδο εκπαίδευσης, μορφωτικό επίπεδο
  en: education level, educational attainment
  es: nivel educativo, nivel de estudios
  et: haridustase, kõrgeim haridustase
  fi: koulutusaste, koulutustaso
  fr: niveau d'instruction, niveau de diplôme
  ga: leibhéal oideachais, gnóthachtáil oideachais
  hr: stupanj obrazovanja, razina obrazovanja
  hu: iskolai végzettség, legmagasabb iskolai végzettség
  it: livello di istruzione, titolo di studio
  lt: išsilavinimas, išsilavinimo lygis
  lv: izglītības līmenis, iegūtā izglītība
  mt: livell ta' edukazzjoni
  nl: opleidingsniveau, hoogst behaalde opleiding
  pl: poziom wykształcenia, wykształcenie
  pt: nível de escolaridade, nível de instrução, escolaridade, níveis de escolaridade, habilitações literárias
  ro: nivel de educație, nivel de instruire
  sk: úroveň vzdelania, najvyššie dosiahnuté vzdelanie
  sl: stopnja izobrazbe, izobrazba, dosežena izobrazba
  sv: utbildningsnivå, utbildningsbakgrund
  see: education, population, dropout, school dropout
  see it: laureati percentuale

time use:
  bg: използване на времето
  cs: využití času
  da: tidsforbrug, tidsanvendelse
  de: Zeitverwendung, Zeitbudget
  el: χρήση χρόνου, διάθεση χρόνου
  en: time use, time use survey
  es: uso del tiempo, empleo del tiempo
  et: ajakasutus, ajakasutuse uuring, ajakasutused
  fi: ajankäyttö, ajankäyttötutkimus, ajankäyttötutkimuksen
  fr: emploi du temps des ménages, usage du temps
  ga: úsáid ama
  hr: korištenje vremena, istraživanje o korištenju vremena
  hu: időmérleg, időfelhasználás
  it: uso del tempo, bilancio del tempo
  lt: laiko naudojimas, laiko naudojimo tyrimas
  lv: laika izlietojums, laika izlietojuma apsekojums
  mt: użu tal-ħin
  nl: tijdsbesteding, tijdsbestedingsonderzoek
  pl: budżet czasu, wykorzystanie czasu
  pt: uso do tempo, ocupação do tempo
  ro: utilizarea timpului, bugetul de timp
  sk: využitie času, časový snímok dňa
  sl: poraba časa, anketa o porabi časa
  sv: tidsanvändning, tidsanvändningsundersökning
  see: survey, leisure
  see cs: denní režim

microdata:
  bg: микроданни, индивидуални данни
  cs: mikrodata, individuální data
  da: mikrodata, individdata
  de: Mikrodaten, Einzeldaten
  el: μικροδεδομένα, ατομικά δεδομένα
  en: microdata, individual-level data
  es: microdatos, datos individuales
  et: mikroandmed, üksikandmed
  fi: mikroaineisto, yksikköaineisto
  fr: microdonnées, données individuelles
  ga: micreashonraí
  hr: mikropodaci, individualni podaci
  hu: mikroadatok, egyedi adatok
  it: microdati, dati elementari
  lt: mikroduomenys, individualūs duomenys
  lv: mikrodati, individuālie dati
  mt: mikrodata
  nl: microdata
  pl: mikrodane, dane jednostkowe
  pt: microdados, dados individuais
  ro: microdate, date individuale
  sk: mikroúdaje, individuálne údaje
  sl: mikropodatki, individualni podatki
  sv: mikrodata, individdata
  see: statistics, survey, anonymisation, administrative data, raw data

data table:
  general: true
  bg: статистическа таблица, таблица с данни
  cs: statistická tabulka, datová tabulka, statistických tabulek, datových tabulek
  da: statistisk tabel, datatabel
  de: Datentabelle, Statistiktabelle
  el: στατιστικός πίνακας, πίνακας δεδομένων
  en: data table, statistical table
  es: tabla estadística, tabla de datos
  et: andmetabel, statistikatabel
  fi: tilastotaulukko, taulukkotiedot
  fr: tableau statistique, tableau de données
  ga: tábla sonraí, tábla staidrimh
  hr: statistička tablica, tablica podataka
  hu: statisztikai táblázat, adattábla
  it: tabella statistica, tabella dati
  lt: statistinė lentelė, duomenų lentelė
  lv: statistikas tabula, datu tabula
  mt: tabella statistika, tabella tad-data
  nl: statistische tabel, datatabel
  pl: tablica statystyczna, tabela danych
  pt: tabela estatística, quadro estatístico
  ro: tabel statistic, tabel de date
  sk: štatistická tabuľka, dátová tabuľka, štatistických tabuliek, dátových tabuliek
  sl: statistična tabela, podatkovna tabela
  sv: statistiktabell, datatabell
  see: statistics, spreadsheet, pivot table

pivot table:
  bg: обобщена таблица
  cs: kontingenční tabulka, kontingenčních tabulek
  da: pivottabel
  de: Kreuztabelle, Pivot-Tabelle
  el: συγκεντρωτικός πίνακας
  en: cross-tabulation, pivot table
  es: tabla dinámica
  et: risttabel
  fi: ristiintaulukointi, ristiintaulukoinnin
  fr: tableau croisé
  ga: tábla maighdeogach
  hr: zaokretna tablica
  hu: kereszttábla, kimutatás
  it: tabella pivot
  lt: suvestinė lentelė
  lv: rakurstabula
  mt: tabella pivot
  nl: kruistabel, draaitabel
  pl: tabela przestawna
  pt: tabela dinâmica
  ro: tabel pivot
  sk: kontingenčná tabuľka
  sl: vrtilna tabela
  sv: pivottabell, korstabell
  see: data table, spreadsheet

average:
  general: true
  bg: средна стойност, средно, средно аритметично, усреднен
  cs: průměr, průměrná hodnota, průměrný
  da: gennemsnit, gennemsnitlig, middelværdi, snit
  de: Durchschnitt, Mittelwert, durchschnittlich, ?Schnitt, durchschnittlicher, durchschnittliche
  el: μέσος όρος, μέση τιμή, μέσος
  en: average, mean value, ?mean
  es: promedio, media aritmética, ?media
  et: keskmine, keskväärtus, keskmised
  fi: keskiarvo, keskimääräinen, keskimäärin, keskimääräisen
  fr: moyenne, valeur moyenne
  ga: ?meán, meánluach
  hr: prosjek, srednja vrijednost, prosječan, prosječno
  hu: átlag, átlagos, középérték
  it: valore medio, media aritmetica, ?media, ?medie, in media
  lt: vidurkis, vidutinė vertė, vidutinis
  lv: vidējais rādītājs, vidējā vērtība, vidējais, vidēji
  mt: medja, valur medju, average
  nl: gemiddelde, gemiddeld, ?doorsnee
  pl: średnia, wartość średnia, średnio, przeciętnie
  pt: média aritmética, valor médio, média
  ro: medie, valoare medie, ?media
  sk: priemer, priemerná hodnota, priemerný
  sl: povprečje, srednja vrednost, povprečen, povprečno
  sv: genomsnitt, medelvärde, snitt, genomsnittlig, medeltal
  see: statistics, percentage, median

median:
  bg: медиана
  cs: medián
  da: median
  de: Median
  el: διάμεσος
  en: median
  es: mediana
  et: mediaan
  fi: mediaani
  fr: médiane
  ga: airmheán, airmheáin
  hr: medijan
  hu: medián
  it: mediana
  lt: mediana
  lv: mediāna
  mt: medjan
  nl: mediaan
  pl: mediana
  pt: mediana
  ro: mediană
  sk: medián
  sl: mediana
  sv: median
  see: average

percentage:
  general: true
  bg: процент, ?дял, относителен дял, на сто
  cs: procento, ?podíl, procentní podíl
  da: procent, andel, procentandel, procentdel
  de: Prozent, ?Anteil, Prozentsatz, ?Quote, prozentual
  el: ποσοστό, μερίδιο, τοις εκατό
  en: percentage, share of total, proportion, per cent, percent
  es: porcentaje, proporción
  et: protsent, osakaal, osatähtsus, protsendid, protsentuaalne, osakaali, protsentuaalse
  fi: prosentti, osuus, prosenttiosuus, osuuden, prosenttiosuuden
  fr: pourcentage, proportion, ?taux, part en pourcentage
  ga: céatadán, ?sciar, comhréir, céatadáin, comhréirí
  hr: postotak, udio, postoci, postotni, udjela
  hu: százalék, arány, részarány, százalékos
  it: percentuale, quota percentuale, proporzione, per cento, ?quota
  lt: procentas, procentinė dalis, lyginamasis svoris
  lv: procents, īpatsvars, procentuālā daļa
  mt: perċentwal, ?sehem, proporzjon, fil-mija, perċentaġġ
  nl: percentage, ?verhouding, procent, percentages
  pl: procent, odsetek, udział procentowy
  pt: percentagem, proporção, percentagens, por cento, porcentagem
  ro: procent, procentaj, pondere, la sută, procentual
  sk: percento, podiel, percentuálny podiel
  sl: odstotek, ?delež, procent, odstotki
  sv: procent, andel, procentandel, procentuell
  see: average, statistics

trend:
  general: true
  bg: тенденция, тренд, развитие във времето
  cs: trend, vývoj v čase, tendence
  da: tendens, trend, udvikling over tid, tendenser, ?udvikling
  de: Trend, zeitliche Entwicklung, Tendenz, ?Entwicklung
  el: ?τάση, διαχρονική εξέλιξη, διαχρονικά στοιχεία
  en: trend, development over time, long-term trend
  es: tendencia, evolución temporal, ?evolución
  et: trend, suundumus, muutus ajas, trendid, suundumused
  fi: trendi, kehityssuunta, aikavertailu, ?kehitys, ?kehityksen
  fr: tendance, évolution dans le temps, ?évolution
  ga: treocht, treochtaí, treochta
  hr: trend, kretanje, tendencija
  hu: trend, tendencia, időbeli alakulás, trendek, alakulás, tendenciák
  it: tendenza, andamento, evoluzione nel tempo, ?evoluzione, ?trend
  lt: tendencija, tendencijos, kitimo kryptis, trendas, kitimo krypčių
  lv: tendence, tendences, attīstības tendence
  mt: xejra, tendenza, trends
  nl: trend, ontwikkeling in de tijd, tendens, ?ontwikkeling
  pl: trend, tendencja, zmiany w czasie
  pt: tendência, evolução temporal, ?evolução
  ro: tendință, evoluție în timp, ?evoluție, trend, trenduri
  sk: trend, vývoj v čase, tendencia, tendencií
  sl: trend, gibanje v času, tendenca
  sv: trend, utveckling över tid, tendens, ?utveckling
  see: time series, prediction

historical data:
  bg: исторически данни, архивни данни
  cs: historická data, archivní data
  da: historiske data, arkivdata
  de: historische Daten, Langzeitdaten, Archivdaten
  el: ιστορικά δεδομένα, ιστορικά στοιχεία, παλαιότερα δεδομένα
  en: historic data, long-term data, past data, historical data
  es: datos históricos, datos pasados, datos antiguos, histórico de datos
  et: ajaloolised andmed, varasemad andmed
  fi: historiatiedot, historiadata
  fr: données historiques, historique des données, séries longues, anciennes données, archives de données
  ga: sonraí stairiúla
  hr: povijesni podaci
  hu: historikus adatok, korábbi adatok, hosszú idősorok
  it: dati storici, dati del passato, archivio storico dati
  lt: istoriniai duomenys
  lv: vēsturiskie dati
  mt: data storika
  nl: historische gegevens, historische data
  pl: dane historyczne, dane archiwalne
  pt: dados históricos, dados antigos, histórico de dados
  ro: date istorice, date vechi, istoricul datelor
  sk: historické údaje, historické dáta
  sl: zgodovinski podatki
  sv: historiska data, historisk statistik
  general: true
  see: time series, trend

annual data:
  general: true
  bg: годишни данни
  cs: roční údaje, roční data
  da: årlige data, årstal
  de: Jahresdaten, Jahreswerte
  el: ετήσια στοιχεία
  en: annual data, yearly data
  es: datos anuales
  et: aastaandmed, aastastatistika
  fi: vuositilasto, vuositiedot
  fr: données annuelles
  ga: sonraí bliantúla
  hr: godišnji podaci
  hu: éves adatok
  it: dati annuali
  lt: metiniai duomenys
  lv: gada dati
  mt: data annwali
  nl: jaarcijfers, jaargegevens
  pl: dane roczne
  pt: dados anuais
  ro: date anuale
  sk: ročné údaje
  sl: letni podatki
  sv: årsdata, årsstatistik
  see: time series, statistics, statistical yearbook

monthly data:
  general: true
  bg: месечни данни
  cs: měsíční údaje
  da: månedlige data, månedstal
  de: Monatsdaten, Monatswerte
  el: μηνιαία στοιχεία
  en: monthly data, monthly figures
  es: datos mensuales
  et: kuuandmed
  fi: kuukausitiedot, kuukausitilasto
  fr: données mensuelles
  ga: sonraí míosúla
  hr: mjesečni podaci
  hu: havi adatok
  it: dati mensili
  lt: mėnesiniai duomenys
  lv: mēneša dati
  mt: data ta' kull xahar
  nl: maandcijfers, maandgegevens
  pl: dane miesięczne
  pt: dados mensais
  ro: date lunare
  sk: mesačné údaje
  sl: mesečni podatki
  sv: månadsdata, månadsstatistik
  see: time series, statistics, quarterly data

quarterly data:
  bg: тримесечни данни
  cs: čtvrtletní údaje
  da: kvartalstal
  de: Quartalsdaten
  el: τριμηνιαία στοιχεία
  en: quarterly data
  es: datos trimestrales
  et: kvartaliandmed
  fi: neljännesvuositiedot
  fr: données trimestrielles
  ga: sonraí ráithiúla
  hr: tromjesečni podaci
  hu: negyedéves adatok
  it: dati trimestrali
  lt: ketvirtiniai duomenys
  lv: ceturkšņa dati
  mt: data trimestrali
  nl: kwartaalcijfers
  pl: dane kwartalne
  pt: dados trimestrais
  ro: date trimestriale
  sk: štvrťročné údaje
  sl: četrtletni podatki
  sv: kvartalsdata
  see: monthly data

estimate:
  bg: оценка на данни, приблизителна оценка, оценявам, приблизителен, приблизителни
  cs: odhad, odhadnout
  da: ?skøn, estimat, estimere, anslå
  de: Schätzung, Hochrechnung, schätzen, geschätzt
  el: εκτίμηση
  en: estimate, estimation
  es: estimación, estimaciones
  et: hinnanguline väärtus, eeldatav
  fi: ?arvio, estimaatti, arvioitu, arvioida määrä, arvioidun
  fr: estimation
  ga: meastachán, meastacháin
  hr: procjena, procijeniti
  hu: becslés, becsült, becsülni
  it: stima
  lt: įvertis, įverčiai
  lv: novērtējums, aplēse
  mt: stima
  nl: schatting, raming, ?schatten, geschat
  pl: szacunek, dane szacunkowe, szacunki, oszacowanie, szacować
  pt: estimativa
  ro: estimare, estimări
  sk: odhad, odhadnúť
  sl: ocena vrednosti, ocenjen
  sv: skattning, uppskattning, uppskatta, beräknad
  see: prediction, statistics, provisional data
  see en: extrapolation

provisional data:
  bg: предварителни данни
  cs: předběžné údaje
  da: foreløbige tal
  de: vorläufige Daten
  el: προσωρινά στοιχεία
  en: provisional data
  es: datos provisionales, avance de datos
  et: esialgsed andmed
  fi: ennakkotiedot
  fr: données provisoires
  ga: sonraí sealadacha
  hr: privremeni podaci
  hu: előzetes adatok
  it: dati provvisori
  lt: išankstiniai duomenys, negalutiniai duomenys
  lv: provizoriskie dati
  mt: data provviżorja
  nl: voorlopige cijfers
  pl: dane wstępne
  pt: dados provisórios
  ro: date provizorii
  sk: predbežné údaje
  sl: začasni podatki
  sv: preliminära uppgifter
  see: estimate

correlation:
  bg: корелация
  cs: korelace
  da: korrelation
  de: Korrelation, ?Zusammenhang
  el: συσχέτιση
  en: correlation
  es: correlación
  et: korrelatsioon
  fi: korrelaatio
  fr: corrélation
  ga: comhghaol
  hr: korelacija
  hu: korreláció
  it: correlazione
  lt: koreliacija
  lv: korelācija
  mt: korrelazzjoni
  nl: correlatie
  pl: korelacja
  pt: correlação
  ro: corelație
  sk: korelácia, korelácií
  sl: korelacija
  sv: korrelation
  see: statistical analysis, data science, regression analysis
  broader: statistical analysis

regression analysis:
  bg: регресионен анализ
  cs: regresní analýza
  da: regressionsanalyse
  de: Regressionsanalyse
  el: ανάλυση παλινδρόμησης
  en: regression analysis
  es: análisis de regresión
  et: regressioonanalüüs, regressioonanalüüsi
  fi: regressioanalyysi
  fr: analyse de régression
  ga: anailís aischéimnithe
  hr: regresijska analiza
  hu: regresszióelemzés
  it: analisi di regressione
  lt: regresinė analizė
  lv: regresijas analīze
  mt: analiżi ta' rigressjoni
  nl: regressieanalyse
  pl: analiza regresji
  pt: análise de regressão
  ro: analiză de regresie
  sk: regresná analýza
  sl: regresijska analiza
  sv: regressionsanalys
  see: correlation
  broader: statistical analysis

statistical analysis:
  bg: статистически анализ
  cs: statistická analýza
  da: statistisk analyse
  de: statistische Auswertung, statistische Analyse
  el: στατιστική ανάλυση
  en: statistical analysis
  es: análisis estadístico
  et: statistiline analüüs
  fi: tilastollinen analyysi
  fr: analyse statistique
  ga: anailís staidrimh
  hr: statistička analiza
  hu: statisztikai elemzés
  it: analisi statistica
  lt: statistinė analizė
  lv: statistiskā analīze
  mt: analiżi statistika
  nl: statistische analyse
  pl: analiza statystyczna
  pt: análise estatística
  ro: analiză statistică
  sk: štatistická analýza
  sl: statistična analiza
  sv: statistisk analys
  see: statistics, data analysis, statistical software, econometrics, correlation, SPSS
  broader: data analysis
  see fr: logiciel R, statisticien
  see it: statistico analista
  see pt: SPSS
  see ro: SPSS

statistical software:
  bg: статистически софтуер
  cs: statistický software
  da: statistiksoftware
  de: Statistiksoftware
  el: στατιστικό λογισμικό
  en: statistical software
  es: software estadístico
  et: statistikatarkvara
  fi: tilasto-ohjelma
  fr: logiciel statistique
  ga: bogearraí staidrimh
  hr: statistički softver
  hu: statisztikai szoftver
  it: software statistico
  lt: statistinė programinė įranga
  lv: statistikas programmatūra
  mt: softwer statistiku
  nl: statistische software
  pl: oprogramowanie statystyczne
  pt: software estatístico
  ro: software statistic
  sk: štatistický softvér
  sl: statistična programska oprema
  sv: statistikprogram
  see: statistical analysis, econometrics
  broader: scientific software

econometrics:
  bg: иконометрия
  cs: ekonometrie
  da: økonometri
  de: Ökonometrie
  el: οικονομετρία
  en: econometrics
  es: econometría
  et: ökonomeetria
  fi: ekonometria
  fr: économétrie
  ga: eacnaiméadracht
  hr: ekonometrija
  hu: ökonometria, ökonometriák
  it: econometria
  lt: ekonometrija
  lv: ekonometrija
  mt: ekonometrija
  nl: econometrie
  pl: ekonometria
  pt: econometria
  ro: econometrie
  sk: ekonometria
  sl: ekonometrija
  sv: ekonometri
  see: statistical analysis, statistical software
  broader: statistical analysis

regional statistics:
  bg: регионална статистика, общинска статистика, статистика по области
  cs: regionální statistika, údaje o obcích
  da: regional statistik, kommunale nøgletal
  de: Regionalstatistik, Gemeindestatistik, Kommunalstatistik
  el: περιφερειακές στατιστικές, στατιστικά ανά δήμο
  en: regional statistics, local statistics, small-area statistics
  es: estadísticas regionales, estadísticas municipales, datos por municipio
  et: piirkondlik statistika, piirkonnastatistika, omavalitsuste statistika
  fi: aluetilasto, kuntatilasto, paikkatilasto
  fr: statistiques locales, statistiques régionales, données communales
  ga: staidreamh réigiúnach, staidreamh áitiúil
  hr: regionalna statistika, podaci po općinama
  hu: területi statisztika, településstatisztika, településstatisztikai
  it: statistiche territoriali, statistiche regionali, dati comunali
  lt: regionų statistika, savivaldybių statistika
  lv: reģionālā statistika, pašvaldību statistika
  mt: statistika reġjonali
  nl: regionale statistiek, buurtcijfers
  pl: statystyka regionalna
  pt: estatísticas regionais, estatísticas municipais
  ro: statistici regionale, statistici locale
  sk: regionálna štatistika, mestská a obecná štatistika
  sl: regionalna statistika, statistika občin
  sv: regional statistik, kommunstatistik, områdesstatistik
  see: statistics, region, municipality
  see nl: wijken en buurten
  see pl: bank danych lokalnych

purchasing power parity:
  bg: паритет на покупателната способност, стандарт на покупателната способност
  cs: parita kupní síly
  da: købekraftsparitet
  de: Kaufkraftparität, Kaufkraftstandard
  el: ισοτιμία αγοραστικής δύναμης
  en: purchasing power parity, purchasing power standard
  es: paridad de poder adquisitivo, PPA
  et: ostujõu pariteet
  fi: ostovoimapariteetti
  fr: parité de pouvoir d'achat, PPA
  ga: paireacht cumhachta ceannaigh
  hr: paritet kupovne moći
  hu: vásárlóerő-paritás
  it: parità di potere d'acquisto, PPA
  lt: perkamosios galios paritetas, PGP
  lv: pirktspējas paritāte
  mt: parità tas-saħħa tal-akkwist
  nl: koopkrachtpariteit
  pl: parytet siły nabywczej
  pt: paridade de poder de compra, PPC
  ro: paritatea puterii de cumpărare
  sk: parita kúpnej sily
  sl: pariteta kupne moči
  sv: köpkraftsparitet
  see: gross domestic product, household spending

development goals:
  bg: цели за устойчиво развитие, ЦУР
  cs: cíle udržitelného rozvoje, SDG
  da: verdensmålene, verdensmål, SDG
  de: Nachhaltigkeitsziele, SDG, Agenda 2030
  el: στόχοι βιώσιμης ανάπτυξης, ατζέντα 2030
  en: sustainable development goals, agenda 2030, SDG
  es: objetivos de desarrollo sostenible, agenda 2030, ODS
  et: säästva arengu eesmärgid, kestliku arengu eesmärgid
  fi: kestävän kehityksen tavoitteet, agenda 2030
  fr: objectifs de développement durable, agenda 2030, objectifs mondiaux, ODD
  ga: spriocanna forbartha inbhuanaithe, SDG
  hr: ciljevi održivog razvoja, agenda 2030
  hu: fenntartható fejlődési célok, SDG
  it: obiettivi di sviluppo sostenibile, SDG, agenda 2030
  lt: darnaus vystymosi tikslai, DVT
  lv: ilgtspējīgas attīstības mērķi, IAM
  mt: għanijiet ta' żvilupp sostenibbli, SDG
  nl: duurzame ontwikkelingsdoelen, SDG, agenda 2030
  pl: cele zrównoważonego rozwoju, agenda 2030, SDG
  pt: objetivos de desenvolvimento sustentável, ODS, agenda 2030
  ro: obiective de dezvoltare durabilă, ODD, agenda 2030
  sk: ciele udržateľného rozvoja, agenda 2030
  sl: cilji trajnostnega razvoja, agenda 2030
  sv: globala målen, agenda 2030, hållbarhetsmål
  see: sustainability, indicator

digital economy:
  bg: цифрова икономика
  cs: digitální ekonomika
  da: digital økonomi
  de: digitale Wirtschaft
  el: ψηφιακή οικονομία
  en: digital economy
  es: economía digital
  et: digimajandus
  fi: digitalous, digitalouden
  fr: économie numérique, secteur numérique
  ga: geilleagar digiteach
  hr: digitalno gospodarstvo
  hu: digitális gazdaság
  it: economia digitale, settore digitale
  lt: skaitmeninė ekonomika
  lv: digitālā ekonomika
  mt: ekonomija diġitali
  nl: digitale economie
  pl: gospodarka cyfrowa
  pt: economia digital
  ro: economie digitală
  sk: digitálna ekonomika
  sl: digitalno gospodarstvo
  sv: digital ekonomi
  see: economy, digital skills, internet usage, DESI, digital divide
  see de: Digitalisierungsgrad
  see en: digital decade
  see es: década digital

internet usage:
  bg: използване на интернет, интернет потребители
  cs: využívání internetu, uživatelé internetu
  da: it-anvendelse, internetbrug
  de: Internetnutzung
  el: χρήση διαδικτύου
  en: internet usage
  es: uso de internet
  et: internetikasutus, internetikasutused
  fi: internetin käyttö
  fr: usage d'internet
  ga: úsáid an idirlín, úsáid idirlín
  hr: korištenje interneta
  hu: internethasználat, internethasználatok
  it: uso di internet
  lt: naudojimasis internetu
  lv: interneta lietošana
  mt: użu tal-internet
  nl: internetgebruik
  pl: korzystanie z internetu
  pt: utilização da internet
  ro: utilizarea internetului
  sk: využívanie internetu, používanie internetu
  sl: uporaba interneta
  sv: internetanvändning
  see: digital economy, digital divide, digital inclusion, DESI

DESI:
  bg: DESI, ДЕСИ
  cs: DESI
  da: DESI
  de: DESI
  el: DESI
  en: DESI
  es: DESI
  et: DESI
  fi: DESI
  fr: DESI
  ga: DESI
  hr: DESI
  hu: DESI
  it: DESI
  lt: DESI
  lv: DESI
  mt: DESI
  nl: DESI
  pl: DESI
  pt: DESI
  ro: DESI
  sk: DESI
  sl: DESI
  sv: DESI
  see: digital economy, internet usage, digital divide

urbanisation:
  bg: урбанизация
  cs: urbanizace
  da: urbanisering
  de: Verstädterung, Urbanisierung
  el: αστικοποίηση
  en: urbanisation
  es: urbanización de la población
  et: linnastumine, linnastumise
  fi: kaupungistuminen, kaupungistumisen
  fr: urbanisation
  ga: uirbiú, uirbithe
  hr: urbanizacija
  hu: urbanizáció
  it: urbanizzazione
  lt: urbanizacija
  lv: urbanizācija
  mt: urbanizzazzjoni
  nl: verstedelijking
  pl: urbanizacja
  pt: urbanização da população
  ro: urbanizare
  sk: urbanizácia, urbanizácií
  sl: urbanizacija
  sv: urbanisering
  see: population, depopulation, urban population, rural population, city, rural development

population ageing:
  bg: застаряване на населението
  cs: stárnutí populace, stárnutí obyvatelstva
  da: aldring, aldrende befolkning
  de: alternde Bevölkerung, Bevölkerungsalterung, Überalterung
  el: γήρανση πληθυσμού
  en: population ageing
  es: envejecimiento de la población, envejecimiento
  et: rahvastiku vananemine, rahvastiku vananemise
  fi: väestön ikääntyminen
  fr: vieillissement de la population
  ga: aosú an daonra
  hr: starenje stanovništva
  hu: népesség öregedése, elöregedés
  it: invecchiamento della popolazione
  lt: gyventojų senėjimas, visuomenės senėjimas
  lv: sabiedrības novecošanās, iedzīvotāju novecošanās
  mt: tixjiħ tal-popolazzjoni
  nl: vergrijzing
  pl: starzenie się społeczeństwa, starzenie się ludności
  pt: envelhecimento da população
  ro: îmbătrânirea populației
  sk: starnutie obyvateľstva
  sl: staranje prebivalstva
  sv: åldrande befolkning
  see: demography, older people, ageing index, dependency ratio, age, age structure
  broader: demography

infant mortality:
  bg: детска смъртност
  cs: kojenecká úmrtnost
  da: spædbørnsdødelighed
  de: Säuglingssterblichkeit
  el: βρεφική θνησιμότητα
  en: infant mortality
  es: mortalidad infantil
  et: imikusuremus
  fi: imeväiskuolleisuus, imeväiskuolleisuuden
  fr: mortalité infantile
  ga: básmhaireacht naíonán
  hr: smrtnost dojenčadi
  hu: csecsemőhalandóság
  it: mortalità infantile
  lt: kūdikių mirtingumas
  lv: zīdaiņu mirstība
  mt: mortalità tat-trabi
  nl: zuigelingensterfte
  pl: umieralność niemowląt, śmiertelność niemowląt
  pt: mortalidade infantil
  ro: mortalitate infantilă
  sk: dojčenská úmrtnosť
  sl: umrljivost dojenčkov
  sv: spädbarnsdödlighet
  see: death, birth, child, child mortality
  broader: death

youth unemployment:
  bg: младежка безработица
  cs: nezaměstnanost mladých
  da: ungdomsarbejdsløshed
  de: Jugendarbeitslosigkeit
  el: ανεργία των νέων
  en: youth unemployment
  es: desempleo juvenil, paro juvenil
  et: noorte töötus
  fi: nuorisotyöttömyys, nuorisotyöttömyyden
  fr: chômage des jeunes
  ga: dífhostaíocht i measc na hóige
  hr: nezaposlenost mladih
  hu: ifjúsági munkanélküliség
  it: disoccupazione giovanile
  lt: jaunimo nedarbas
  lv: jauniešu bezdarbs
  mt: qgħad fost iż-żgħażagħ
  nl: jeugdwerkloosheid
  pl: bezrobocie młodzieży
  pt: desemprego jovem
  ro: șomajul în rândul tinerilor
  sk: nezamestnanosť mladých
  sl: brezposelnost mladih
  sv: ungdomsarbetslöshet
  see: unemployment, young people, NEET, youth employment
  broader: unemployment

temporary work:
  bg: временна заетост, срочен трудов договор, временна работа
  cs: dočasná práce, práce na dobu určitou
  da: midlertidigt arbejde, tidsbegrænset ansættelse, vikariat
  de: befristete Beschäftigung
  el: προσωρινή απασχόληση
  en: temporary work, fixed-term contract, temp job, temp work, short-term contract, temporary contract
  es: trabajo temporal, contrato temporal, empleo temporal, ?eventual, trabajo eventual
  et: ajutine töö, tähtajaline leping
  fi: määräaikainen työ, määräaikaiset
  fr: emploi temporaire, CDD, contrats courts, emplois temporaires
  ga: obair shealadach
  hr: privremeni rad, ugovor na određeno
  hu: határozott idejű foglalkoztatás, alkalmi munka
  it: lavoro a tempo determinato, contratto a termine, tempo determinato
  lt: laikinas darbas, terminuota sutartis
  lv: pagaidu darbs
  mt: xogħol temporanju
  nl: tijdelijk werk, flexwerk
  pl: praca tymczasowa, umowa na czas określony, praca dorywcza
  pt: trabalho temporário, contrato a termo, contrato a prazo, contrato temporário
  ro: muncă temporară, contract pe durată determinată, contracte temporare, contract temporar, job temporar
  sk: dočasná práca
  sl: začasno delo, zaposlitev za določen čas, začasna zaposlitev, začasne zaposlitve
  sv: tidsbegränsad anställning, visstidsanställning, vikariat
  see: employment, agency work, seasonal work, Minijob, working time, fixed-term contract
  broader: employment
  see bg: граждански договор
  see cs: DPP, dohoda o práci
  see de: Aushilfen
  see hr: ugovor o djelu
  see hu: EFO
  see nl: oproepkracht
  see pl: umowa zlecenie
  see sk: dohoda o vykonaní práce, dohodár, dohoda o brigáde
  see sl: podjemna pogodba
  see sv: timanställd

seasonal work:
  bg: сезонна работа
  cs: sezónní práce
  da: sæsonarbejde
  de: Saisonarbeit, Saisonarbeiter
  el: εποχική εργασία
  en: seasonal work, seasonal worker
  es: trabajo de temporada, temporero
  et: hooajatöö
  fi: kausityö
  fr: travail saisonnier, contrat saisonnier
  ga: obair shéasúrach
  hr: sezonski rad, sezonac, sezonca
  hu: idénymunka, idénymunkák
  it: lavoro stagionale
  lt: sezoninis darbas
  lv: sezonas darbs
  mt: xogħol staġjonali
  nl: seizoenswerk, seizoenarbeid
  pl: praca sezonowa
  pt: trabalho sazonal
  ro: muncă sezonieră
  sk: sezónna práca
  sl: sezonsko delo
  sv: säsongsarbete, säsongsjobb
  see: temporary work, agency work
  see es: fijos discontinuos
  broader: temporary work

Minijob:
  bg: Minijob
  cs: Minijob
  da: Minijob
  de: Minijob, 450-Euro-Job
  el: Minijob
  en: Minijob
  es: Minijob
  et: Minijob
  fi: Minijob
  fr: Minijob
  ga: Minijob
  hr: Minijob
  hu: Minijob
  it: Minijob
  lt: Minijob
  lv: Minijob
  mt: Minijob
  nl: Minijob
  pl: Minijob
  pt: Minijob
  ro: Minijob
  sk: Minijob
  sl: Minijob
  sv: Minijob
  see: temporary work, part-time
  broader: employment

undeclared work:
  bg: недеклариран труд
  cs: nelegální práce, práce načerno
  da: sort arbejde
  de: Schwarzarbeit
  el: αδήλωτη εργασία
  en: undeclared work, black market work, working illegally, cash in hand
  es: trabajo no declarado, trabajo en negro, trabajo sumergido
  et: ümbrikupalk, deklareerimata töö, ümbrikupalga
  fi: pimeä työ
  fr: travail dissimulé, travail au noir, travail non déclaré, travailler au noir
  ga: obair neamhdhearbhaithe
  hr: neprijavljeni rad, rad na crno
  hu: feketemunka, be nem jelentett munka, feketemunkák
  it: lavoro nero, lavoro sommerso, lavoro irregolare
  lt: nelegalus darbas, nedeklaruotas darbas
  lv: nedeklarēta nodarbinātība
  mt: xogħol mhux iddikjarat
  nl: zwartwerk
  pl: praca na czarno
  pt: trabalho não declarado, trabalhar sem contrato, trabalho informal
  ro: muncă la negru, lucru la negru, muncă nedeclarată
  sk: čierna práca, nelegálna práca
  sl: delo na črno
  sv: svartarbete, odeklarerat arbete
  see: employment, labour market, shadow economy
  see en: moonlighting
  broader: shadow economy

shadow economy:
  bg: сива икономика
  cs: šedá ekonomika
  da: skyggeøkonomi
  de: Schattenwirtschaft
  el: παραοικονομία
  en: shadow economy, informal economy
  es: economía sumergida
  et: varimajandus
  fi: harmaa talous
  fr: économie souterraine
  ga: scáthgheilleagar
  hr: siva ekonomija
  hu: árnyékgazdaság
  it: economia sommersa
  lt: šešėlinė ekonomika
  lv: ēnu ekonomika
  mt: ekonomija moħbija
  nl: schaduweconomie
  pl: szara strefa
  pt: economia paralela
  ro: economie subterană
  sk: tieňová ekonomika
  sl: siva ekonomija
  sv: svart ekonomi
  see: undeclared work

industrial output:
  bg: промишлено производство, индекс на промишленото производство
  cs: průmyslová výroba, index průmyslové produkce
  da: industriproduktion, produktionsindeks
  de: Industrieproduktion, Produktionsindex
  el: βιομηχανική παραγωγή, δείκτης βιομηχανικής παραγωγής
  en: industrial output, industrial production index, production index
  es: índice de producción industrial
  et: tööstustoodang, tööstustoodangu mahuindeks
  fi: teollisuustuotanto, teollisuuden volyymi-indeksi, teollisuustuotannon
  fr: indice de production industrielle
  ga: aschur tionsclaíoch
  hr: industrijska proizvodnja, indeks industrijske proizvodnje
  hu: ipari termelés, ipari termelési index
  it: produzione industriale, indice della produzione industriale
  lt: pramonės produkcija, pramonės gamyba
  lv: rūpniecības produkcija, rūpniecības produkcijas indekss
  mt: indiċi tal-produzzjoni industrijali
  nl: industriële productie, productie-index industrie
  pl: produkcja przemysłowa, produkcja sprzedana przemysłu
  pt: índice de produção industrial
  ro: producție industrială, indicele producției industriale
  sk: priemyselná produkcia, index priemyselnej produkcie
  sl: industrijska proizvodnja, indeks industrijske proizvodnje
  sv: industriproduktion, industriproduktionsindex
  see: industry, economic indicator
  broader: economic indicator

seasonal adjustment:
  bg: сезонно изгладени данни, сезонно изглаждане
  cs: sezónní očištění, sezónně očištěná data
  da: sæsonkorrigering, sæsonkorrigeret
  de: Saisonbereinigung, saisonbereinigt
  el: εποχική διόρθωση, εποχικά διορθωμένα στοιχεία
  en: seasonal adjustment, seasonally adjusted
  es: desestacionalización, datos desestacionalizados
  et: sesoonne korrigeerimine, sesoonselt korrigeeritud
  fi: kausitasoitus, kausitasoitettu, kausitasoituksen
  fr: correction des variations saisonnières, données corrigées
  ga: coigeartú séasúrach
  hr: desezoniranje, sezonski prilagođeni podaci
  hu: szezonális kiigazítás, szezonálisan kiigazított
  it: destagionalizzazione, dati destagionalizzati
  lt: sezoniškumo pašalinimas, pašalinus sezono įtaką
  lv: sezonālā izlīdzināšana, sezonāli izlīdzināti dati
  mt: aġġustament staġjonali
  nl: seizoenscorrectie, seizoensgecorrigeerd
  pl: wyrównanie sezonowe, dane wyrównane sezonowo
  pt: ajustamento sazonal, dados dessazonalizados
  ro: ajustare sezonieră, serie ajustată sezonier
  sk: sezónne očistenie, sezónne očistené dáta
  sl: desezoniranje, desezonirani podatki
  sv: säsongsrensning, säsongsrensad
  see: time series, economic indicator

panel study:
  bg: панелно проучване, лонгитюдно изследване
  cs: panelové šetření, longitudinální studie
  da: panelundersøgelse, længdesnitsundersøgelse
  de: Panelstudie, Längsschnittstudie
  el: διαχρονική έρευνα, έρευνα πάνελ
  en: panel study, longitudinal study
  es: estudio longitudinal, datos de panel
  et: paneeluuring, pikiuuring
  fi: paneelitutkimus, pitkittäistutkimus, paneelitutkimuksen, pitkittäistutkimuksen
  fr: étude longitudinale, données de panel
  ga: staidéar fadaimseartha, staidéar painéil
  hr: longitudinalno istraživanje, panel istraživanje
  hu: panelvizsgálat, longitudinális vizsgálat, panelvizsgálatok
  it: studio longitudinale, dati panel
  lt: panelinis tyrimas, tęstinis tyrimas
  lv: paneļpētījums, longitudinālais pētījums
  mt: studju lonġitudinali
  nl: panelonderzoek, longitudinaal onderzoek
  pl: badanie panelowe, badanie podłużne
  pt: estudo longitudinal, dados em painel
  ro: studiu longitudinal, date de panel
  sk: panelové zisťovanie, longitudinálna štúdia
  sl: panelna raziskava, longitudinalna študija
  sv: panelstudie, longitudinell studie
  see: survey, research, cohort study
  broader: survey

cohort study:
  bg: кохортно проучване
  cs: kohortová studie
  da: kohorteundersøgelse
  de: Kohortenstudie
  el: μελέτη κοόρτης
  en: cohort study
  es: estudio de cohortes
  et: kohortuuring
  fi: kohorttitutkimus
  fr: cohorte
  ga: staidéar cohóirt
  hr: kohortna studija
  hu: kohorszvizsgálat, kohorszvizsgálatok
  it: studio di coorte
  lt: kohortinis tyrimas
  lv: kohortas pētījums
  mt: studju tal-koorti
  nl: cohortonderzoek
  pl: badanie kohortowe
  pt: estudo de coorte
  ro: studiu de cohortă
  sk: kohortová štúdia
  sl: kohortna študija
  sv: kohortstudie
  see: panel study
  broader: panel study

probability:
  bg: вероятност, вероятен, вероятни
  cs: pravděpodobnost, pravděpodobný
  da: sandsynlighed
  de: Wahrscheinlichkeit
  el: πιθανότητα
  en: probability
  es: probabilidad
  et: tõenäosus
  fi: todennäköisyys, todennäköisyyden
  fr: probabilité
  ga: dóchúlacht
  hr: vjerojatnost, vjerojatan
  hu: valószínűség
  it: probabilità
  lt: tikimybė
  lv: varbūtība
  mt: probabbiltà
  nl: waarschijnlijkheid, kansberekening
  pl: prawdopodobieństwo, prawdopodobny
  pt: probabilidade
  ro: probabilitate
  sk: pravdepodobnosť, pravdepodobný
  sl: verjetnost, verjeten
  sv: sannolikhet
  see: statistical analysis, sample, confidence interval
  see bg: статистическа грешка
  see cs: statistická chyba
  see da: usikkerhed
  see pl: losowość

confidence interval:
  bg: доверителен интервал
  cs: interval spolehlivosti
  da: konfidensinterval
  de: Konfidenzintervall, Fehlerspanne
  el: διάστημα εμπιστοσύνης
  en: confidence interval, margin of error
  es: intervalo de confianza, margen de error
  et: usaldusvahemik, usalduspiir
  fi: luottamusväli, virhemarginaali
  fr: intervalle de confiance, marge d'erreur
  ga: eatramh muiníne
  hr: interval pouzdanosti
  hu: konfidencia-intervallum, hibahatár, konfidencia-intervallumok
  it: intervallo di confidenza, margine di errore
  lt: pasikliautinasis intervalas
  lv: ticamības intervāls
  mt: marġni ta' żball
  nl: foutmarge, betrouwbaarheidsinterval
  pl: przedział ufności, margines błędu
  pt: intervalo de confiança, margem de erro
  ro: interval de încredere, marjă de eroare
  sk: interval spoľahlivosti
  sl: interval zaupanja
  sv: konfidensintervall, felmarginal
  see: probability
