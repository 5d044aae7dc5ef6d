# Statistics: population, economy, surveys, indicators, labour market, time series.

statistics:
  general: true
  bg: статистика, статистически данни, статистически
  cs: statistika, statistická data, statistické údaje, statistický
  da: statistik, statistiske data, ?tal, statistisk, statistikbanken
  de: Statistik, statistische Daten, Statistiken, Statistikdaten
  el: στατιστική, στατιστικά στοιχεία, στατιστικά, νούμερα
  en: statistics, statistical data, stats, ?figures
  es: estadística, estadísticas, datos estadísticos, estadísticas oficiales, cifras
  et: statistika, statistilised andmed, statistiline, statistikaandmed, arvandmed, statistilise
  fi: tilasto, tilastot, tilastotiedot, tilastollinen, ?luvut, StatFin, tilastollisen
  fr: statistique, statistiques, données statistiques, stats, statistiques officielles
  ga: staitisticí, sonraí staidrimh, staidreamh, staitistic, figiúirí
  hr: statistika, statistički podaci, statistički
  hu: statisztika, statisztikai adatok, statisztikák, ?számok, statisztikai
  it: statistica, statistiche, dati statistici, statistiche ufficiali, numeri e statistiche
  lt: statistika, statistiniai duomenys, statistinis, skaičiai
  lv: statistika, statistikas dati, statistisks, skaitļi
  mt: statistika, data statistika, statistiċi, ċifri
  nl: statistiek, statistieken, statistische gegevens, ?cijfers, statistisch, cijfermateriaal
  pl: statystyka, statystyki, dane statystyczne, statystyczny, dane GUS
  pt: estatística, estatísticas, dados estatísticos, Pordata, ?números
  ro: statistică, statistici, date statistice, cifre
  sk: štatistika, štatistické údaje, štatistický
  sl: statistika, statistični podatki, statistični
  sv: statistik, statistiska uppgifter, siffror, statistisk, statistikdatabas
  see: indicator, survey, statistical office

statistical office:
  bg: статистически институт, НСИ, Евростат
  cs: statistický úřad, ČSÚ, Eurostat
  da: danmarks statistik, statistikbureau, Eurostat
  de: Statistisches Bundesamt, Statistikamt, statistisches Landesamt, Eurostat, Destatis, Statistik Austria, Landesamt für Statistik
  el: στατιστική αρχή, ΕΛΣΤΑΤ, Eurostat, Ελληνική Στατιστική Αρχή
  en: statistical office, official statistics, Eurostat
  es: instituto de estadística, INE, Eurostat, IDESCAT
  et: statistikaamet, riiklik statistika, Eurostat, stat.ee, statistikaameti
  fi: tilastokeskus, virallinen tilasto, Eurostat, tilastokeskuksen
  fr: institut de statistique, statistique publique, Eurostat
  ga: príomh-oifig staidrimh, Eurostat, CSO
  hr: državni zavod za statistiku, DZS, Eurostat
  hu: központi statisztikai hivatal, KSH, Eurostat
  it: istituto di statistica, ISTAT, Eurostat
  lt: valstybės duomenų agentūra, statistikos departamentas, Eurostat, Oficialiosios statistikos portalas
  lv: centrālā statistikas pārvalde, ?CSP, oficiālā statistika, Eurostat, stat.gov.lv
  mt: uffiċċju nazzjonali tal-istatistika, NSO, Eurostat
  nl: bureau voor de statistiek, ?CBS, statbel, Eurostat
  pl: główny urząd statystyczny, GUS, statystyka publiczna, Eurostat
  pt: instituto nacional de estatística, INE, estatísticas oficiais, Eurostat
  ro: institutul național de statistică, INS, Eurostat
  sk: štatistický úrad, ŠÚ SR, Eurostat
  sl: statistični urad, SURS, uradna statistika, Eurostat
  sv: statistiska centralbyrån, SCB, officiell statistik, Eurostat
  see: statistics

population:
  bg: население, жители, брой на населението, колко жители, население на България, популация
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
  mt: popolazzjoni, abitanti, residenti, nies f'Malta
  nl: bevolking, inwoners, inwoneraantal, inwonertal, bevolkingscijfers, bevolkingsaantal
  pl: ludność, mieszkańcy, liczba ludności, populacja, mieszkaniec, ilu mieszkańców
  pt: população, habitantes, população residente, quantos habitantes, número de habitantes, populacional
  ro: populație, locuitori, număr de locuitori, câți locuitori, populații
  sk: obyvateľstvo, počet obyvateľov, obyvatelia, koľko obyvateľov, populácia, populácií
  sl: prebivalstvo, število prebivalcev, prebivalci, prebivalec, koliko prebivalcev, populacija
  sv: befolkning, folkmängd, invånare, invånarantal, befolkningsmängd
  see: demography, census, population density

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
  see: population, birth, death, migration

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
  see: population, demography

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
  see: population, prediction

census:
  bg: преброяване на населението, преброяване
  cs: sčítání lidu, sčítání obyvatel, SLDB, sčítání
  da: folketælling
  de: Zensus, Volkszählung, Mikrozensus
  el: απογραφή πληθυσμού, απογραφή
  en: census, population census, microcensus, population count
  es: censo, censo de población, censal
  et: rahvaloendus, rahvaloendused, REL
  fi: väestölaskenta, väestönlaskenta
  fr: recensement, recensement de la population
  ga: daonáireamh
  hr: popis stanovništva, popis, popis 2021
  hu: népszámlálás, mikrocenzus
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
  see: population, household, statistics

age:
  bg: възраст, възрастова група, възрастова структура, на колко години, възрастов
  cs: věk, věková skupina, věková struktura, věková, kolik let
  da: alder, aldersgruppe, aldersfordeling, ?gammel
  de: ?Alter, Altersgruppe, Altersstruktur, Durchschnittsalter
  el: ηλικία, ηλικιακή ομάδα, ηλικίες, ηλικιακός
  en: age, age group, age structure, age range
  es: edad, grupo de edad, pirámide de población, pirámide de edad
  et: vanus, vanuserühm, vanusjaotus, vanused, vanuseline, vanuselise
  fi: ikä, ikäryhmä, ikärakenne, iät, ?vanha, iän, ikärakenteen
  fr: âge, tranche d'âge, pyramide des âges
  ga: aois, aoisghrúpa, aoiseanna, aoise
  hr: ?dob, dobna skupina, dobna struktura, godine starosti, koliko godina, dobni
  hu: életkor, korcsoport, korfa, korcsoportok, életkorok
  it: età, fascia di età, classi di età, piramide delle età
  lt: amžius, amžiaus grupė, amžiaus
  lv: vecums, vecuma grupa
  mt: età, grupp ta' età, etajiet, snin
  nl: leeftijd, leeftijdsgroep, leeftijdsopbouw, leeftijdscategorie, ?oud
  pl: wiek, grupa wiekowa, struktura wieku, ?rocznik
  pt: idade, grupo etário, faixa etária, pirâmide etária
  ro: vârstă, grupă de vârstă, piramida vârstelor
  sk: vek, veková skupina, veková štruktúra, koľko rokov, vekový
  sl: ?starost, starostna skupina, starostna struktura, koliko let, starostni, leta starosti
  sv: ålder, åldersgrupp, åldersfördelning, ?gammal
  see: population, older people, child

birth:
  bg: раждания, раждаемост, новородени, раждане на дете
  cs: narození, porodnost, živě narození, novorozenec, narozené děti, novorozenci
  da: fødsler, fødselsrate, nyfødte, født, fødselsdato, dåbsattest
  de: Geburten, Geburt, Geburtenrate, Geburtsurkunde, geboren, Neugeborene, Geburtenzahlen, Geburtenrückgang
  el: γεννήσεις, γεννητικότητα, γέννηση, γέννα στατιστικά, υπογεννητικότητα
  en: births, birth, birth rate, fertility rate, born, newborns, births per year
  es: nacimientos, natalidad, tasa de natalidad, fecundidad, nacer, bebés nacidos, nacidos
  et: sünnid, sündimus, sündimuskordaja, sünniaasta, sündide arv
  fi: syntyneet, syntyvyys, elävänä syntyneet, syntymä, syntynyt, vastasyntynyt, syntymäpäivä
  fr: naissances, naissance, natalité, taux de fécondité, naître, taux de natalité, nés
  ga: breitheanna, breith, ráta breithe, rátaí breithe
  hr: rođenja, rođeni, natalitet, novorođenče, rođenje djeteta
  hu: születés, születésszám, élveszületés, született, újszülött, születni, születési dátum
  it: nascite, natalità, nati, tasso di natalità, denatalità
  lt: gimimai, gimstamumas, gimusieji, naujagimiai
  lv: dzimstība, dzimušie, dzimšana, jaundzimušie
  mt: twelid, rata tat-twelid
  nl: geboorten, geboorte, geboortecijfer, geboren, baby geboren, geboorteakte
  pl: urodzenia, narodziny, dzietność, wskaźnik urodzeń, urodzenie dziecka, przyrost naturalny
  pt: nascimentos, natalidade, nados-vivos, taxa de fecundidade, nascer, taxa de natalidade
  ro: nașteri, natalitate, născuți vii, rata natalității, naștere copil, născuți, nou-născuți
  sk: narodenia, pôrodnosť, živonarodení, novorodenec, narodené deti, novorodenci
  sl: rojstva, rodnost, rojeni, novorojenček, nataliteta, rojstev, novorojenčka
  sv: födslar, födda, nativitet, fruktsamhet, nyfödda, födelsetal, födelsedatum
  see: demography, childbirth, given name

death:
  bg: смъртност, умирания, починали, умрели, смърт
  cs: úmrtí, úmrtnost, zemřelí, smrt, zemřít
  da: dødsfald, dødelighed, døde, dødsattest, dødstal, afdøde
  de: Sterbefälle, Tod, Sterblichkeit, Todesfälle, gestorben, Tote, Verstorbene, Sterbezahlen
  el: θάνατοι, θνησιμότητα, θάνατος, θάνατος στατιστικά, αποβιώσεις
  en: deaths, mortality, mortality rate, death, dead, died, fatalities
  es: defunciones, mortalidad, muerte, fallecidos, tasa de mortalidad
  et: surmad, suremus, surm, surnud
  fi: kuolleet, kuolleisuus, kuolema, kuollut, kuolleisuuden
  fr: décès, mortalité, ?mort, taux de mortalité, mourir, surmortalité
  ga: básanna, bás, mortlaíocht, bháis, mortlaíochta
  hr: smrtnost, umrli, smrt, umrijeti, mortalitet
  hu: halálozás, halálesetek, halál, halott, halottak, meghalt, elhunyt
  it: decessi, mortalità, morti, deceduti, tasso di mortalità
  lt: mirtys, mirtingumas, mirusieji, mirčio
  lv: mirstība, mirušie, nāve, miršana
  mt: imwiet, mewt, mortalità, mejtin
  nl: sterfte, overlijden, sterfgevallen, sterftecijfer, overleden, doden, overlijdensakte
  pl: zgony, umieralność, śmiertelność, śmierć, umrzeć, zmarli
  pt: óbitos, mortalidade, mortes, morrer, falecidos, taxa de mortalidade
  ro: decese, mortalitate, deces, decedați, moarte, morți, rata mortalității
  sk: úmrtia, úmrtnosť, zomretí, smrť, zomrieť, zomrel
  sl: umrljivost, umrli, smrt, umreti, smrtnost
  sv: dödsfall, dödlighet, döda, avlidna, avliden, dödstal, dödsbevis
  see: demography, cause of death, cemetery

life expectancy:
  bg: продължителност на живота, очаквана продължителност на живота
  cs: naděje dožití, střední délka života
  da: levetid, forventet levetid, middellevetid
  de: Lebenserwartung, Sterbetafel
  el: προσδόκιμο ζωής
  en: life expectancy, life table
  es: esperanza de vida, tabla de mortalidad
  et: oodatav eluiga
  fi: elinajanodote, elinikä, eliniän
  fr: espérance de vie, table de mortalité
  ga: ionchas saoil
  hr: očekivano trajanje života, očekivani životni vijek
  hu: várható élettartam
  it: speranza di vita, aspettativa di vita
  lt: tikėtina gyvenimo trukmė, vidutinė gyvenimo trukmė
  lv: paredzamais mūža ilgums, vidējais mūža ilgums
  mt: stennija tal-għomor, tul ta' ħajja mistenni
  nl: levensverwachting
  pl: oczekiwana długość życia, średnia długość życia, trwanie życia, długość życia
  pt: esperança de vida, tábuas de mortalidade
  ro: speranța de viață, speranța de viață la naștere
  sk: stredná dĺžka života, očakávaná dĺžka života
  sl: pričakovano trajanje življenja, pričakovana življenjska doba
  sv: förväntad livslängd, medellivslängd
  see: death, demography

marriage:
  bg: бракове, брак, разводи, съпруг, женени
  cs: sňatky, manželství, rozvod, rozvodovost, manžel, manželka, svatby a rozvody
  da: vielser, ægteskab, skilsmisse, civilstand, ?skilt, ?gift
  de: Eheschließungen, Ehe, Scheidung, Familienstand, verheiratet, geschieden, Ehen
  el: γάμοι, διαζύγιο, οικογενειακή κατάσταση, διαζύγια
  en: marriage, divorce, marital status, married
  es: matrimonios, matrimonio, divorcio, estado civil, ?separaciones, separación matrimonial, casados
  et: abielud, abielu, lahutus, perekonnaseisuandmed, abielulahutused, lahutused
  fi: avioliitto, avioero, siviilisääty, eronnut, vihityt, naimisissa, siviilisäädyn
  fr: mariage, mariages, divorce, PACS, pacsé, nombre de mariages
  ga: pósadh, póstaí, colscaradh, stádas pósta, colscartha
  hr: brakovi, brak, razvod, muž, supružnik, supružnici
  hu: házasság, házasságkötések, válás, családi állapot, házas, elvált
  it: matrimoni, matrimonio, divorzio, unioni civili, sposati
  lt: santuoka, santuokos, ?skyrybos, ištuokos, susituokę, skyrybų skaičius
  lv: laulības, laulība, šķiršanās
  mt: żwieġ, żwiġijiet, divorzju, miżżewġin
  nl: huwelijk, huwelijken, echtscheiding, burgerlijke staat, getrouwd, gescheiden, ?scheiding
  pl: małżeństwa, małżeństwo, rozwody, stan cywilny, ?żona, ?mąż, ?męża
  pt: casamentos, casamento, divórcio, estado civil, divorciados, uniões de facto, casados
  ro: căsătorii, căsătorie, divorț, divorțuri
  sk: sobáše, manželstvo, rozvod, rozvodovosť, manžel, manželka, manželiek
  sl: sklenitve zakonskih zvez, zakonska zveza, razveza, mož, žena, ločitve, zakonec
  sv: äktenskap, giftermål, skilsmässa, civilstånd, skild, sambo
  see: wedding, demography, family

migration:
  bg: миграция, мигранти, имиграция, имигрант, емигранти, емиграция
  cs: migrace, přistěhovalectví, imigrace, emigrace, migrant, imigrant, přistěhovalec
  da: migration, indvandring, flytninger, indvandrere, udvandring, emigration
  de: Migration, Zuwanderung, Einwanderung, ?Wanderungen, Migranten, Einwanderer, Auswanderung
  el: μετανάστευση, μετανάστες, μεταναστευτικός
  en: migration, immigration, emigration, migrant
  es: migración, inmigración, emigración, inmigrante, migrantes, emigrantes, flujos migratorios
  et: ränne, sisseränne, väljaränne, rändeandmed, migratsioon, sisserändajad, immigrant
  fi: maahanmuutto, muuttoliike, maastamuutto, maahanmuuttajat, muuttaminen maahan, siirtolaiset
  fr: migrations, immigration, immigrés, solde migratoire, émigration, flux migratoires
  ga: imirce, inimirce, eisimirce, imircigh, imirceach, eisimircigh
  hr: migracija, useljavanje, iseljavanje, migranti, imigrant, iseljenici, doseljenici
  hu: vándorlás, bevándorlás, kivándorlás, migráció, bevándorló, migránsok
  it: migrazione, immigrazione, emigrazione, immigrati, flussi migratori
  lt: migracija, imigracija, emigracija, migrantai, emigrantai, imigrantai
  lv: migrācija, imigrācija, emigrācija, migranti, izbraukšana
  mt: migrazzjoni, immigrazzjoni, immigranti, migranti
  nl: migratie, immigratie, emigratie, migranten, immigranten, nieuwkomers
  pl: migracja, imigracja, emigracja, imigranci, migranci, imigrant, migrant
  pt: migração, imigração, emigração, imigrantes, emigrantes, migrantes, fluxos migratórios
  ro: migrație, imigrație, emigrație, imigranți, emigranți, diasporă
  sk: migrácia, prisťahovalectvo, imigrácia, emigrácia, migrant, imigrant, prisťahovalec
  sl: migracije, priseljevanje, izseljevanje, priseljenci, migrant, priseljenec, izseljenci
  sv: migration, invandring, utvandring, flyttningar, invandrare, migranter, utvandrare
  see: refugee, population, integration of immigrants

foreign population:
  bg: чужденци, чужди граждани, чужденец
  cs: cizí státní příslušníci, počet cizinců, cizinci, cizinec
  da: udenlandske statsborgere, herkomst, udlændinge, efterkommere
  de: Ausländer, ausländische Bevölkerung, Migrationshintergrund, Ausländeranteil, Ausländerin
  el: αλλοδαποί, ξένοι υπήκοοι, ξένοι
  en: foreign population, foreign residents, foreign-born, foreigners, foreign nationals
  es: población extranjera, extranjeros, residentes extranjeros, población inmigrante, extranjero residente
  et: välisriigi kodanikud, välispäritolu rahvastik, välismaalased, välismaalane, immigrandid
  fi: ulkomaalaiset, ulkomaalaistaustaiset, ulkomaan kansalaiset, ulkomaalainen, vieraskieliset
  fr: population étrangère, étrangers, population immigrée
  ga: náisiúnaigh eachtracha, eachtrannaigh, eachtrannach, inimircigh
  hr: strani državljani, stranci, stranac, strankinja
  hu: külföldi állampolgárok, külföldiek, külföldi lakosok
  it: stranieri residenti, popolazione straniera, cittadini stranieri, stranieri, popolazione immigrata
  lt: užsieniečiai, užsienio piliečiai, užsienietis
  lv: ārvalstnieki, ārzemnieki, ārvalstu pilsoņi, imigranti
  mt: barranin, popolazzjoni barranija
  nl: buitenlandse bevolking, buitenlanders, migratieachtergrond, allochtonen
  pl: cudzoziemcy, obcokrajowcy, cudzoziemiec, obcokrajowiec, Ukraińcy w Polsce
  pt: população estrangeira, estrangeiros residentes, estrangeiros, população imigrante
  ro: străini, cetățeni străini, cetățean străin, imigranți în România
  sk: cudzí štátni príslušníci, zahraniční obyvatelia, cudzinci, cudzinec
  sl: tujci, tuji državljani, tujec, tujka
  sv: utrikes födda, utländska medborgare, utländsk bakgrund, utlänningar, utländsk, utlandsfödda
  see: migration, citizenship, population

economy:
  bg: икономика, икономически, стопанство, икономист, стопански
  cs: ekonomika, hospodářství, ekonomický, ekonom, hospodářský
  da: økonomi, økonomisk, erhvervsliv, samfundsøkonomi, konjunktur
  de: Wirtschaft, Volkswirtschaft, wirtschaftlich, Konjunktur, ökonomisch, Ökonomie
  el: ?οικονομία, οικονομικός, οικονομικά στοιχεία, εθνική οικονομία
  en: economy, economic, economics, economist
  es: economía, económico
  et: majandus, majanduslik, majandusandmed
  fi: talous, kansantalous, taloudellinen, taloustilanne, talouden, kansantalouden, taloudellisen
  fr: économie, économique
  ga: geilleagar, eacnamaíocht, eacnamaíoch, geilleagair, eacnamaíochta
  hr: gospodarstvo, ekonomija, gospodarski, ekonomist, ekonomski
  hu: ?gazdaság, gazdasági, közgazdaságtan, gazdasági helyzet, közgazdaság
  it: economia, ?economico
  lt: ekonomika, ?ūkis, ekonominis
  lv: ekonomika, tautsaimniecība, ekonomisks, saimniecība valsts
  mt: ekonomija, ekonomiku
  nl: economie, economisch, economieën
  pl: gospodarka, ekonomia, gospodarczy, gospodarek, ekonomiczny, ekonomista, ekonomiści
  pt: economia, econômico
  ro: economie, economic, economist
  sk: ekonomika, hospodárstvo, ekonomický, ekonóm, hospodársky, ekonóma
  sl: gospodarstvo, ekonomija, gospodarski, ekonomski, ekonomist
  sv: ekonomi, ekonomisk, näringsliv, ekonomin, ekonomiskt läge, konjunktur
  see: gross domestic product, economic indicator, company

gross domestic product:
  bg: брутен вътрешен продукт, БВП, БВП на човек, БВП на глава
  cs: hrubý domácí produkt, HDP, HDP na obyvatele
  da: bruttonationalprodukt, BNP, BNP per indbygger
  de: Bruttoinlandsprodukt, BIP, Bruttowertschöpfung, Wirtschaftsleistung
  el: ακαθάριστο εγχώριο προϊόν, ΑΕΠ, ΑΕΠ ανά κάτοικο
  en: gross domestic product, GDP, gross value added, GDP per capita
  es: producto interior bruto, PIB, valor añadido bruto, PIB per cápita
  et: sisemajanduse koguprodukt, SKP, SKT, sisemajanduse koguprodukti
  fi: bruttokansantuote, BKT, bkt asukasta kohden
  fr: produit intérieur brut, PIB, valeur ajoutée brute, PIB par habitant
  ga: olltáirgeacht intíre, OTI, GDP
  hr: bruto domaći proizvod, BDP, BDP po stanovniku
  hu: bruttó hazai termék, GDP
  it: prodotto interno lordo, PIL, valore aggiunto lordo, PIL pro capite
  lt: bendrasis vidaus produktas, BVP
  lv: iekšzemes kopprodukts, IKP
  mt: prodott domestiku gross, PDG, GDP
  nl: bruto binnenlands product, BBP, bruto nationaal product, bbp per inwoner
  pl: produkt krajowy brutto, PKB, wartość dodana brutto, PKB na mieszkańca, PKB na osobę
  pt: produto interno bruto, PIB, valor acrescentado bruto, PIB per capita
  ro: produs intern brut, PIB, PIB pe locuitor
  sk: hrubý domáci produkt, HDP, HDP na obyvateľa
  sl: bruto domači proizvod, BDP, BDP na prebivalca
  sv: bruttonationalprodukt, BNP, BNP per capita
  see: economy, economic growth, national accounts

economic growth:
  bg: икономически растеж, ръст на БВП
  cs: hospodářský růst, ekonomický růst, růst HDP
  da: økonomisk vækst, vækst
  de: Wirtschaftswachstum, ?Wachstumsrate
  el: οικονομική ανάπτυξη, ?ανάπτυξη, ρυθμός ανάπτυξης
  en: economic growth, business cycle, ?growth, GDP growth, economic recovery
  es: crecimiento económico, ?crecimiento, coyuntura económica, recuperación económica, ?coyuntura
  et: majanduskasv
  fi: talouskasvu, suhdanne, suhdanteen
  fr: croissance économique, conjoncture, ?croissance, reprise économique
  ga: fás eacnamaíoch
  hr: gospodarski rast, rast BDP-a
  hu: gazdasági növekedés, konjunktúra, konjunktúrák
  it: crescita economica, congiuntura, ripresa economica, crescita del PIL, ?crescita
  lt: ekonomikos augimas
  lv: ekonomiskā izaugsme, ekonomikas izaugsme
  mt: tkabbir ekonomiku
  nl: economische groei, conjunctuur
  pl: wzrost gospodarczy, koniunktura, wzrost PKB
  pt: crescimento econômico, conjuntura, ?crescimento, retoma económica
  ro: creștere economică, creștere PIB
  sk: hospodársky rast, ekonomický rast, rast HDP
  sl: gospodarska rast, rast BDP
  sv: ekonomisk tillväxt, tillväxt
  see: gross domestic product, economy

national accounts:
  bg: национални сметки, платежен баланс
  cs: národní účty, platební bilance
  da: nationalregnskab, betalingsbalance
  de: volkswirtschaftliche Gesamtrechnung, VGR, Zahlungsbilanz
  el: εθνικοί λογαριασμοί, ισοζύγιο πληρωμών
  en: national accounts, balance of payments
  es: cuentas nacionales, contabilidad nacional, balanza de pagos
  et: rahvamajanduse arvepidamine, maksebilanss, rahvamajanduse arvepidamise
  fi: kansantalouden tilinpito, maksutase
  fr: comptes nationaux, comptabilité nationale, balance des paiements
  ga: cuntais náisiúnta, comhardú íocaíochtaí
  hr: nacionalni računi, platna bilanca
  hu: nemzeti számlák, fizetési mérleg
  it: conti nazionali, contabilità nazionale, bilancia dei pagamenti
  lt: nacionalinės sąskaitos, mokėjimų balansas
  lv: nacionālie konti, maksājumu bilance
  mt: kontijiet nazzjonali, bilanċ tal-pagamenti
  nl: nationale rekeningen, betalingsbalans
  pl: rachunki narodowe, bilans płatniczy
  pt: contas nacionais, balança de pagamentos
  ro: conturi naționale, balanță de plăți
  sk: národné účty, platobná bilancia
  sl: nacionalni računi, plačilna bilanca
  sv: nationalräkenskaper, betalningsbalans
  see: gross domestic product, economy

economic indicator:
  bg: икономически показател, бизнес климат, доверие на потребителите
  cs: ekonomický ukazatel, konjunkturální průzkum, důvěra spotřebitelů
  da: økonomisk indikator, konjunkturbarometer, forbrugertillid
  de: Wirtschaftsindikator, Konjunkturindikator, Geschäftsklima, Verbrauchervertrauen
  el: οικονομικός δείκτης, οικονομικό κλίμα, καταναλωτική εμπιστοσύνη
  en: economic indicator, business climate, consumer confidence
  es: indicador económico, clima empresarial, confianza del consumidor
  et: majandusnäitaja, konjunktuuribaromeeter, tarbijate kindlustunne
  fi: talousindikaattori, suhdannebarometri, kuluttajien luottamus
  fr: indicateur économique, climat des affaires, confiance des ménages
  ga: táscaire eacnamaíoch, muinín tomhaltóirí
  hr: gospodarski pokazatelj, poslovna klima, potrošačko povjerenje
  hu: gazdasági mutató, üzleti hangulat, fogyasztói bizalom
  it: indicatore economico, clima di fiducia, fiducia dei consumatori
  lt: ekonominis rodiklis, vartotojų pasitikėjimas
  lv: ekonomiskais rādītājs, patērētāju konfidence, uzņēmējdarbības klimats
  mt: indikatur ekonomiku, fiduċja tal-konsumatur
  nl: economische indicator, ondernemersvertrouwen, consumentenvertrouwen
  pl: wskaźnik gospodarczy, koniunktura konsumencka, klimat koniunktury
  pt: indicador económico, clima económico, confiança dos consumidores
  ro: indicator economic, climat de afaceri, încrederea consumatorilor
  sk: ekonomický ukazovateľ, konjunkturálny prieskum, spotrebiteľská dôvera
  sl: gospodarski kazalnik, gospodarska klima, zaupanje potrošnikov
  sv: ekonomisk indikator, konjunkturbarometer, konsumentförtroende
  see: economy, indicator

average wage:
  bg: работна заплата, средна заплата, минимална заплата, средна работна заплата, минималка, МРЗ
  cs: průměrná mzda, minimální mzda, průměrný plat, minimálka
  da: gennemsnitsløn, mindsteløn, lønstatistik, medianløn
  de: Verdienst, Durchschnittslohn, Mindestlohn, Durchschnittsgehalt, Durchschnittseinkommen, durchschnittlicher Verdienst
  el: μέσος μισθός, κατώτατος μισθός, μισθοί Ελλάδα, μισθολογικός, βασικός μισθός, κατώτατος
  en: average wage, minimum wage, wage statistics, average salary, median salary, median wage
  es: salario medio, salario mínimo, sueldo medio, SMI, salario mediano
  et: keskmine palk, alampalk, miinimumpalk, keskmine brutopalk, alampalga, miinimumpalga
  fi: keskipalkka, ansiotaso, minimipalkka, keskituloinen, mediaanipalkka, keskituloisen
  fr: salaire moyen, salaire minimum, SMIC, salaire médian, ?rémunération
  ga: meánphá, íosphá, pá íosta
  hr: prosječna plaća, minimalna plaća, minimalac, minimalna, minimalca
  hu: átlagkereset, átlagbér, minimálbér, átlagfizetés, keresetek, mediánbér, átlagkeresetek
  it: retribuzione media, salario minimo, stipendio medio, stipendi medi, salario medio
  lt: vidutinis atlyginimas, vidutinis darbo užmokestis, minimalus atlyginimas, minimali alga, MMA, vidutinė alga
  lv: vidējā alga, atalgojums, minimālā alga, vidējā darba samaksa, minimālā darba samaksa
  mt: paga medja, paga minima, minimum wage, paga minima nazzjonali
  nl: gemiddeld loon, minimumloon, modaal inkomen, gemiddeld salaris
  pl: przeciętne wynagrodzenie, płaca minimalna, średnia krajowa, średnia pensja, najniższa krajowa, minimalna krajowa, średniej krajowych, średnie zarobki
  pt: salário médio, remuneração, salário mínimo, salário médio mensal, ordenado médio, salário mínimo nacional
  ro: salariu mediu, câștig salarial, salariu minim, salarii medii, salariu minim pe economie, salariul mediu, salariul minim
  sk: priemerná mzda, minimálna mzda, priemerný plat, minimálny plat
  sl: povprečna plača, minimalna plača, minimalna, minimalna plača neto
  sv: medellön, minimilön, lönestatistik, genomsnittslön, snittlön, medianlön
  see: income, employment, payroll

gender pay gap:
  bg: разлика в заплащането между половете
  cs: rozdíl v odměňování žen a mužů, gender pay gap
  da: ligeløn, lønforskel mellem kønnene
  de: Verdienstunterschied, Gender Pay Gap, Lohnlücke, Entgeltgleichheit, Lohngleichheit, Lohnschere
  el: μισθολογικό χάσμα, χάσμα αμοιβών
  en: gender pay gap, equal pay, pay gap
  es: brecha salarial, igualdad salarial, diferencia salarial, ?brecha de género
  et: sooline palgalõhe, palgalõhe
  fi: sukupuolten palkkaero, palkkaero, samapalkkaisuus, samapalkkaisuuden
  fr: écart salarial, inégalités salariales, index égalité, écart de salaire, égalité salariale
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
  sv: lönegap, löneskillnad, lönekartläggning
  see: average wage, gender equality

poverty:
  bg: бедност, риск от бедност, социално изключване, беден, бедни, мизерия
  cs: chudoba, riziko chudoby, sociální vyloučení, chudý, bída
  da: fattigdom, lavindkomst, social udstødelse, fattig, børnefattigdom
  de: Armut, Armutsgefährdung, soziale Ausgrenzung, ?arm, arme Menschen, Kinderarmut, Arme
  el: φτώχεια, κίνδυνος φτώχειας, κοινωνικός αποκλεισμός, φτωχός, όριο φτώχειας
  en: poverty, risk of poverty, social exclusion, deprivation, poor, poor people, poverty line
  es: pobreza, riesgo de pobreza, exclusión social, pobre, AROPE, umbral de pobreza
  et: vaesus, suhteline vaesus, sotsiaalne tõrjutus, vaesusrisk
  fi: köyhyys, pienituloisuus, syrjäytyminen, köyhä, vähävarainen, lapsiperheköyhyys, köyhyyden
  fr: pauvreté, taux de pauvreté, exclusion sociale, précarité, pauvre, seuil de pauvreté
  ga: bochtaineacht, eisiamh sóisialta, díothacht, díothachta
  hr: siromaštvo, rizik od siromaštva, socijalna isključenost, siromašan, siromašni, bijeda
  hu: szegénység, társadalmi kirekesztés, szegény, gyermekszegénység
  it: povertà, rischio di povertà, esclusione sociale, povero, indigenza
  lt: skurdas, skurdo rizika, socialinė atskirtis, skurstantys, neturtas
  lv: nabadzība, nabadzības risks, sociālā atstumtība, nabadzīgs, trūcīgs
  mt: faqar, riskju ta' faqar, esklużjoni soċjali, foqra, fqir
  nl: armoede, armoederisico, sociale uitsluiting, arm, armoedegrens, arme gezinnen, armoederisico's, kansarmoede
  pl: ubóstwo, zagrożenie ubóstwem, wykluczenie społeczne, bieda, biedny, ubogi, ubodzy
  pt: pobreza, risco de pobreza, exclusão social, pobre, limiar de pobreza
  ro: sărăcie, risc de sărăcie, excluziune socială, pragul sărăciei
  sk: chudoba, riziko chudoby, sociálne vylúčenie, chudobný, bieda
  sl: revščina, tveganje revščine, socialna izključenost, reven, revni, revež
  sv: fattigdom, ekonomisk utsatthet, social utestängning, fattig, barnfattigdom
  see: income, inequality, social benefits

inequality:
  bg: неравенство, подоходно неравенство
  cs: nerovnost, příjmová nerovnost, Giniho koeficient
  da: ulighed, indkomstulighed, Gini-koefficient
  de: Ungleichheit, Einkommensverteilung, Gini-Koeffizient, soziale Ungleichheit, Schere arm reich
  el: ανισότητα, εισοδηματική ανισότητα, Gini
  en: inequality, income distribution, Gini coefficient, unequal, wealth gap
  es: desigualdad, distribución de la renta, índice de Gini, desigualdades, desigualdad social
  et: ebavõrdsus, sissetulekute ebavõrdsus, Gini koefitsient
  fi: eriarvoisuus, tuloerot, tulonjako, Gini-kerroin, eriarvoisuuden, tulonjaon
  fr: inégalités, inégalité, indice de Gini, inégal, inégalités sociales
  ga: éagothroime, neamhionannas, dáileadh ioncaim, neamhionannais
  hr: nejednakost, dohodovna nejednakost, Ginijev koeficijent
  hu: egyenlőtlenség, jövedelemegyenlőtlenség, Gini-együttható
  it: disuguaglianza, disuguaglianze, distribuzione del reddito, indice di Gini, disparità, diseguaglianze, disuguaglianza sociale
  lt: nelygybė, pajamų nelygybė, Gini koeficientas
  lv: nevienlīdzība, ienākumu nevienlīdzība, Džini koeficients
  mt: inugwaljanza, distribuzzjoni tad-dħul
  nl: ongelijkheid, inkomensverdeling, inkomensongelijkheid
  pl: nierówność, nierówności dochodowe, współczynnik Giniego
  pt: desigualdade, desigualdade de rendimento, coeficiente de Gini, desigualdade social
  ro: inegalitate, inegalitatea veniturilor, coeficient Gini, inegalitate socială
  sk: nerovnosť, príjmová nerovnosť, Giniho koeficient
  sl: neenakost, dohodkovna neenakost, Ginijev količnik
  sv: ojämlikhet, inkomstfördelning, Gini-koefficient
  see: poverty, income, wealth

wealth:
  bg: богатство, имущество на домакинствата, богат, имущество
  cs: bohatství, majetek domácností, bohatý, majetek, majetku
  da: formue, formuefordeling, rig, rigdom, millionærer
  de: Vermögen, Vermögensverteilung, Wohlstand, Reichtum, ?reich, Millionäre
  el: πλούτος, περιουσία νοικοκυριών
  en: wealth, household wealth, net worth, rich, rich people, wealthy
  es: riqueza, riqueza de los hogares, rico, patrimonio de hogares
  et: rikkus, leibkondade vara, jõukus
  fi: varallisuus, kotitalouksien varallisuus, rikas, rikkaus, miljonäärit, rikkaat, varallisuuden
  fr: richesse, patrimoine des ménages, riche, fortune
  ga: saibhreas, saibhreas teaghlach, saibhris
  hr: bogatstvo, imovina kućanstava, bogat, imovina
  hu: vagyon, háztartások vagyona, gazdag, milliomos
  it: ricchezza, ricchezza delle famiglie, ricco, patrimonio familiare
  lt: namų ūkių turtas, gyventojų turtas
  lv: bagātība, mājsaimniecību turība, turība
  mt: ġid, ġid tal-familji
  nl: vermogen, vermogensverdeling, rijkdom, ?rijk, miljonairs
  pl: bogactwo, majątek gospodarstw domowych, zamożność, bogaty, ?majątek, ?majątku
  pt: riqueza, riqueza das famílias, fortuna, rico, ricos
  ro: avere, bogăție
  sk: bohatstvo, majetok domácností, bohatý, majetok, majetku
  sl: premoženje, premoženje gospodinjstev, bogastvo, bogat
  sv: förmögenhet, rikedom, hushållens förmögenhet, rik, miljonärer
  see: income, inequality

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
  see: household, income

labour market:
  bg: пазар на труда, работна сила
  cs: trh práce, pracovní síla
  da: arbejdsmarked, arbejdsstyrke
  de: Arbeitsmarkt, Erwerbspersonen, Arbeitskräfte, Erwerbstätigenquote
  el: αγορά εργασίας, εργατικό δυναμικό
  en: labour market, labour force, workforce, job market, labor market, labor force
  es: mercado laboral, mercado de trabajo, población activa, EPA
  et: tööturg, tööjõud, tööturu
  fi: työmarkkinat, työvoima
  fr: marché du travail, population active, main-d'œuvre, marché de l'emploi, actifs occupés
  ga: margadh saothair, lucht saothair
  hr: tržište rada, radna snaga
  hu: munkaerőpiac, munkaerő
  it: mercato del lavoro, forza lavoro
  lt: darbo rinka, darbo jėga
  lv: darba tirgus, darbaspēks
  mt: suq tax-xogħol, forza tax-xogħol
  nl: arbeidsmarkt, beroepsbevolking
  pl: rynek pracy, siła robocza, aktywność zawodowa, rynku pracy
  pt: mercado de trabalho, população ativa, força de trabalho
  ro: piața muncii, forță de muncă, populație activă
  sk: trh práce, pracovná sila
  sl: trg dela, delovna sila
  sv: arbetsmarknad, arbetskraft
  see: employment, unemployment, job vacancy

employment:
  bg: заетост, заети лица, наети лица, служител, работодател, работник, наемам служители
  cs: zaměstnanost, zaměstnání, zaměstnanec, zaměstnanci, zaměstnavatel, pracovník, zaměstnat
  da: beskæftigelse, beskæftigede, ansættelse, arbejde, ansatte, arbejdspladser, arbejdsgiver
  de: Beschäftigung, Erwerbstätigkeit, Beschäftigte, Arbeitsplätze, Arbeitnehmer, Arbeit, Erwerbstätige, Beschäftigtenzahl, Mitarbeiterzahl, sozialversicherungspflichtig Beschäftigte
  el: απασχόληση, απασχολούμενοι, εργαζόμενοι, εργασία
  en: employment, employee, employed persons, employment rate, workers, ?work
  es: empleo, ocupados, empleado, tasa de empleo, trabajadores, puestos de trabajo, asalariados, afiliados seguridad social, afiliados a la seguridad social
  et: tööhõive, hõivatud, töötajad, hõive, töökohtade arv
  fi: työllisyys, työlliset, työntekijä, työ, työssäkäyvä, työnantaja, työpaikkojen määrä
  fr: emploi, salariés, taux d'emploi, ?emplois, employé, travailler, travailleurs
  ga: fostaíocht, fostaí, ráta fostaíochta, fostaithe, oibrithe, oibrí, fostaíochta
  hr: zaposlenost, zaposleni, zaposlenik, zaposlenici, radnik, poslodavac, zaposliti
  hu: foglalkoztatás, foglalkoztatottság, foglalkoztatottak, munkavállaló, dolgozók, munkáltató, ?munka
  it: occupazione, occupati, dipendenti, tasso di occupazione, ?impiego, lavorare, posti di lavoro, addetti
  lt: užimtumas, užimti gyventojai, ?darbuotojas, dirbantieji
  lv: nodarbinātība, nodarbinātie, darbinieks, strādājošie
  mt: impjieg, impjegati, ħaddiema, impjegat
  nl: werkgelegenheid, arbeid, werknemers, werkzame personen, ?werk, werkenden, arbeidsplaatsen, tewerkstelling, loontrekkenden
  pl: zatrudnienie, pracujący, pracownik, pracownicy, zatrudnić, pracodawca, pracować, miejsca pracy, zatrudnieni, zatrudnionych
  pt: emprego, população empregada, trabalhadores, postos de trabalho
  ro: ocuparea forței de muncă, angajați, populație ocupată, ?lucru, muncitori, salariați, muncă
  sk: zamestnanosť, zamestnanie, zamestnanec, zamestnanci, zamestnávateľ, pracovník, zamestnať
  sl: zaposlenost, zaposlitev, delovno aktivni, zaposleni, delavec, delodajalec, delavci, delojemalec
  sv: sysselsättning, sysselsatta, anställda, anställning, arbetsplatser, arbetstagare, arbetsgivare
  see: labour market, unemployment, average wage

unemployment:
  bg: безработица, безработен, безработни, обезщетение за безработица, без работа
  cs: nezaměstnanost, nezaměstnaní, podpora v nezaměstnanosti, bez práce
  da: arbejdsløshed, ledighed, ledige, dagpenge, arbejdsløs, a-kasse
  de: Arbeitslosigkeit, Arbeitslose, Arbeitslosenquote, Arbeitslosengeld, Erwerbslosigkeit, Arbeitslosenzahlen
  el: ανεργία, άνεργος, επίδομα ανεργίας, ταμείο ανεργίας, ποσοστό ανεργίας
  en: unemployment, unemployed, unemployment rate, unemployment benefit, jobless
  es: desempleo, paro, parados, tasa de paro, desempleado, parado, cobrar el paro, paro registrado
  et: töötus, töötud, töötuse määr, tööpuudus, töötushüvitis
  fi: työttömyys, työttömät, työttömyysaste, työtön, työttömyyskorvaus, työttömyyspäiväraha, työkkäri
  fr: chômage, chômeur, taux de chômage, allocation chômage, assurance chômage
  ga: dífhostaíocht, ráta dífhostaíochta, dífhostaithe, liúntas cuardaitheora poist, dól, gan obair, dífhostaíochta
  hr: nezaposlenost, nezaposleni, stopa nezaposlenosti, naknada za nezaposlene, bez posla
  hu: munkanélküliség, munkanélküli, munkanélküliségi ráta, munkanélküliek, munkanélküli segély, álláskeresési járadék
  it: disoccupazione, disoccupati, tasso di disoccupazione, NASPI, cassa integrazione, indennità di disoccupazione
  lt: nedarbas, bedarbis, nedarbo lygis
  lv: bezdarbs, bezdarbnieks, bezdarba līmenis
  mt: qgħad, rata tal-qgħad, qiegħed
  nl: werkloosheid, werklozen, werkloosheidspercentage, ?WW, werkloosheidsuitkering, werkloosheidscijfers
  pl: bezrobocie, bezrobotni, stopa bezrobocia, zasiłek dla bezrobotnych
  pt: desemprego, desempregados, taxa de desemprego, subsídio de desemprego, fundo de desemprego, seguro-desemprego
  ro: șomaj, șomer, rata șomajului, ajutor de șomaj, indemnizație de șomaj
  sk: nezamestnanosť, nezamestnaní, miera nezamestnanosti, bez práce, dávka v nezamestnanosti
  sl: brezposelnost, brezposelni, stopnja brezposelnosti, nadomestilo za brezposelnost, brez dela
  sv: arbetslöshet, arbetslösa, arbetslöshetsersättning, a-kassa, arbetslös, arbetslöshetssiffror, utan jobb
  see: labour market, employment, job search

working time:
  bg: отработено време, непълно работно време, извънреден труд, пълен работен ден, половин работен ден, извънреден, извънредни
  cs: pracovní doba, zkrácený úvazek, přesčas, úvazek, poloviční úvazek, částečný úvazek, úvazku
  da: arbejdstid, deltidsarbejde, overarbejde, fuldtid, deltid, arbejdstimer
  de: Arbeitszeit, Teilzeit, Überstunden, ?Arbeitsbedingungen, Vollzeit, Arbeitsstunden
  el: ωράριο εργασίας, μερική απασχόληση, υπερωρίες, ώρες εργασίας, υπερωρία, τετραήμερη εργασία
  en: working time, hours worked, part-time work, overtime, working hours, part time, full-time
  es: jornada laboral, horas trabajadas, tiempo parcial, horas extraordinarias, horas extra, media jornada, ?jornada
  et: tööaeg, osaline tööaeg, ületunnitöö, töötunnid, ületunnid, tööaja korraldus
  fi: työaika, osa-aikatyö, ylityö, kokoaikatyö, työajat, osa-aikainen, osa-aikaisen
  fr: temps de travail, temps partiel, heures supplémentaires, durée du travail, 35 heures, horaires de travail, RTT
  ga: am oibre, obair pháirtaimseartha, ragobair, uaireanta oibre, páirtaimseartha
  hr: radni sati, rad u nepunom radnom vremenu, prekovremeni rad, prekovremeni, puno radno vrijeme, pola radnog vremena, skraćeno radno vrijeme
  hu: munkaidő, részmunkaidő, túlóra, teljes munkaidő, munkaórák, túlórák, négyórás munka
  it: orario di lavoro, tempo parziale, ore lavorate, ?straordinario, part time, full time
  lt: dirbtas laikas, ne visas darbo laikas, viršvalandžiai, darbo valandų skaičius, darbo grafikas savaitei, pusė etato
  lv: nostrādātās stundas, nepilns darba laiks, virsstundas, darba stundas, pusslodze
  mt: ħin tax-xogħol, xogħol part-time, sahra, part-time, overtime, sigħat tax-xogħol
  nl: arbeidstijd, deeltijdwerk, gewerkte uren, overwerk, deeltijd, parttime, fulltime
  pl: czas pracy, niepełny etat, nadgodziny, etat pracy, pół etatu, godziny pracy, część etatu
  pt: tempo de trabalho, tempo parcial, horas extraordinárias, part-time, horas extra, full-time, jornada de trabalho
  ro: timp de muncă, ore lucrate, normă parțială, ore suplimentare, program de muncă, program de lucru, part-time
  sk: pracovný čas, čiastočný úväzok, nadčas, úväzok, polovičný úväzok, úväzku
  sl: delovne ure, opravljene ure, krajši delovni čas, nadure, polni delovni čas, polovični delovni čas, polovičen delavnik
  sv: arbetstid, deltid, övertid, arbetade timmar, heltid, deltidsarbete
  see: employment, average wage

self-employment:
  bg: самонаети лица, свободна практика, фрийлансър, самоосигуряващ се, самоосигуряващ, свободна професия
  cs: osoba samostatně výdělečně činná, OSVČ, živnostník, freelancer, na volné noze, švarcsystém
  da: selvstændige, freelancer, selvstændig erhvervsdrivende, egen virksomhed
  de: Selbstständige, Freiberufler, Freelancer, Selbstständigkeit, Freelancerin, selbständig, freiberuflich
  el: αυτοαπασχολούμενοι, ελεύθερος επαγγελματίας, μπλοκάκι, αυτοαπασχόληση
  en: self-employment, self-employed, freelancer, sole trader, work for yourself
  es: autónomos, trabajador autónomo, trabajo por cuenta propia, freelance, hacerse autónomo, cuota de autónomos, altas de autónomos
  et: füüsilisest isikust ettevõtja, FIE, vabakutseline, vabakutselised
  fi: yksinyrittäjä, freelancer, itsensätyöllistäjä, freelance, kevytyrittäjä
  fr: travailleur indépendant, ?indépendants, auto-entrepreneur, freelance, autoentrepreneur, micro-entreprise, micro-entrepreneur
  ga: féinfhostaíocht, féinfhostaithe, féinfhostaíochta
  hr: samozaposleni, samozapošljavanje, slobodno zanimanje, freelancer, paušalni obrt, samostalna djelatnost
  hu: önfoglalkoztató, egyéni vállalkozó, szabadúszó, freelancer, katás
  it: lavoro autonomo, lavoratori autonomi, libero professionista, freelance, partita IVA forfettaria, ?autonomi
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
  see: employment, company

labour shortage:
  bg: недостиг на работна ръка, недостиг на кадри, липса на кадри, липса на работници
  cs: nedostatek pracovníků, nedostatek pracovních sil
  da: mangel på arbejdskraft, arbejdskraftmangel
  de: Fachkräftemangel, Arbeitskräftemangel, Engpassberufe, Personalmangel, gefragte Berufe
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

labour costs:
  bg: разходи за труд
  cs: náklady práce, mzdové náklady
  da: arbejdsomkostninger, arbejdsproduktivitet
  de: Arbeitskosten, Arbeitsproduktivität
  el: κόστος εργασίας
  en: labour costs, labour productivity
  es: costes laborales, coste salarial
  et: tööjõukulud, tööviljakus
  fi: työvoimakustannukset, työn tuottavuus
  fr: coût du travail, productivité du travail
  ga: costais saothair
  hr: trošak rada, produktivnost rada
  hu: munkaerőköltség, munkatermelékenység
  it: costo del lavoro, produttività del lavoro
  lt: darbo sąnaudos
  lv: darbaspēka izmaksas, darba ražīgums
  mt: spejjeż tax-xogħol
  nl: loonkosten, arbeidskosten, arbeidsproductiviteit
  pl: koszty pracy
  pt: custo do trabalho, produtividade do trabalho, custo laboral
  ro: costul forței de muncă, productivitatea muncii
  sk: náklady práce, mzdové náklady
  sl: stroški dela, produktivnost dela
  sv: arbetskraftskostnad, arbetsproduktivitet
  see: economy, average wage

business statistics:
  bg: бизнес статистика, оборот на предприятията, брой предприятия
  cs: podniková statistika, počet podniků, tržby podniků
  da: erhvervsstatistik, antal virksomheder, virksomhedsstatistik
  de: Unternehmensstatistik, Anzahl der Unternehmen, Unternehmensgründungen
  el: στατιστικές επιχειρήσεων, αριθμός επιχειρήσεων
  en: business statistics, business demography, number of enterprises
  es: estadísticas de empresas, demografía empresarial, número de empresas
  et: ettevõtlusstatistika, ettevõtete arv, majandusüksused
  fi: yritystilasto, yritysten määrä, toimipaikat
  fr: statistiques d'entreprises, démographie des entreprises, créations d'entreprises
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
  sv: företagsstatistik, antal företag, nystartade företag
  see: company, statistics, economic activity

economic activity:
  bg: икономическа дейност, класификация на икономическите дейности, отрасъл, бранш, отрасли, КИД
  cs: ekonomická činnost, odvětví, CZ-NACE, obor podnikání, NACE, ?obor
  da: branche, branchekode, erhvervsgren, NACE, sektor
  de: Wirtschaftszweig, Branche, Wirtschaftszweigklassifikation, NACE, Wirtschaftssektor
  el: οικονομική δραστηριότητα, κλάδος, ?ΚΑΔ, κλάδοι οικονομίας, δραστηριότητα επιχείρησης
  en: economic activity, economic sector, industry classification, NACE, industry code, NACE code, business sector
  es: actividad económica, sector económico, CNAE, código CNAE, IAE
  et: tegevusala, majandusharu, EMTAK
  fi: toimiala, toimialaluokitus, elinkeino, ?ala, toimialaluokituksen
  fr: activité économique, secteur d'activité, code NAF, code APE
  ga: gníomhaíocht eacnamaíoch, earnáil eacnamaíoch, NACE
  hr: gospodarska djelatnost, NKD, gospodarski sektor, ?djelatnost, grana gospodarstva
  hu: gazdasági tevékenység, ágazat, TEÁOR, ágazatok, szektor, iparág
  it: attività economica, settore economico, codice ATECO, ATECO, settore di attività
  lt: ekonominė veikla, veiklos rūšis, EVRK, ūkio šaka
  lv: saimnieciskā darbība, nozare, NACE, darbības veids
  mt: attività ekonomika, settur ekonomiku, NACE, setturi ekonomiċi
  nl: economische activiteit, bedrijfstak, SBI-code, NACE, ?sector, branche, SBI, NACEBEL
  pl: działalność gospodarcza, branża, PKD, ?sektor, kod PKD, ?działalność
  pt: atividade económica, setor de atividade, ?CAE, código CAE, CNAE
  ro: activitate economică, ramură economică, CAEN, cod CAEN, coduri CAEN, domeniu de activitate, sectoare economice
  sk: ekonomická činnosť, odvetvie, SK NACE, NACE
  sl: gospodarska dejavnost, panoga, SKD, ?dejavnost, NACE
  sv: näringsgren, bransch, SNI-kod, näringsgrenar, sektorer
  see: business statistics, company, statistical classification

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
  bg: проучване, анкета, анкетно проучване, въпросник, анкети, въпросници
  cs: průzkum, dotazník, dotazníkové šetření, anketa, průzkumy
  da: spørgeskemaundersøgelse, spørgeskema, rundspørge, undersøgelse
  de: Umfrage, Befragung, Fragebogen, Erhebung
  el: έρευνα πεδίου, ερωτηματολόγιο, δειγματοληπτική έρευνα, ερωτηματολόγια, έρευνα γνώμης, δημοσκοπική έρευνα
  en: survey, questionnaire, poll, surveys
  es: encuesta, cuestionario, sondeo
  et: küsitlus, ankeet, uuring, küsimustik, küsitlused, ankeedid
  fi: kyselytutkimus, kysely, kyselylomake, kyselytutkimukset, haastattelu
  fr: enquête, sondage, questionnaire
  ga: suirbhé, ceistneoir, suirbhéanna, ceistneoirí, ceistneora
  hr: anketa, upitnik, anketno istraživanje, anketirati, upitnici
  hu: felmérés, kérdőív, megkérdezés
  it: sondaggio, questionario, indagine statistica, ?indagine
  lt: apklausa, klausimynas, anketa
  lv: aptauja, anketa, apsekojums
  mt: stħarriġ, kwestjonarju, survey, surveys
  nl: enquête, vragenlijst, peiling, enquêtes, bevraging
  pl: ankieta, sondaż, kwestionariusz, badanie ankietowe, ankietować, ankietowanie
  pt: inquérito, questionário, sondagem, ?sondagens, enquete, pesquisa de opinião
  ro: sondaj, chestionar, anchetă statistică, chestionare
  sk: prieskum, dotazník, anketa, zisťovanie, ankiet
  sl: anketa, vprašalnik, anketna raziskava, anketirati
  sv: enkät, enkätundersökning, frågeformulär, enkäter, undersökning
  see: opinion poll, statistics, sample

opinion poll:
  bg: обществено мнение, социологическо проучване
  cs: průzkum veřejného mínění, veřejné mínění, volební průzkum, průzkum preferencí, volební preference
  da: meningsmåling, holdningsundersøgelse, valgmåling, exitpoll
  de: Meinungsumfrage, öffentliche Meinung, Wahlumfrage, Eurobarometer, Sonntagsfrage, Wahlprognose
  el: δημοσκόπηση, κοινή γνώμη, γκάλοπ
  en: opinion poll, public opinion, Eurobarometer, election poll
  es: sondeo de opinión, opinión pública, barómetro de opinión, CIS, encuesta electoral, sondeos electorales, intención de voto
  et: arvamusküsitlus, avalik arvamus, arvamusuuring, arvamusküsitlused
  fi: mielipidetutkimus, mielipidekysely, kannatusmittaus, gallup, puolueiden kannatus, mielipidetutkimuksen, kannatusmittauksen
  fr: sondage d'opinion, opinion publique, intentions de vote, sondages politiques, baromètre politique
  ga: pobalbhreith, tuairim an phobail
  hr: ispitivanje javnog mnijenja, javno mnijenje, izborne ankete, crobarometar
  hu: közvélemény-kutatás, közvélemény, pártpreferencia, pártpreferenciák
  it: sondaggio d'opinione, opinione pubblica, sondaggi politici, sondaggi elettorali
  lt: visuomenės nuomonės apklausa, viešoji nuomonė, apklausa prieš rinkimus, partijų reitingai
  lv: sabiedriskās domas aptauja, sabiedriskā doma, partiju reitingi
  mt: stħarriġ tal-opinjoni, opinjoni pubblika, surveys politiċi, sondaġġ
  nl: opiniepeiling, publieke opinie, verkiezingspeiling
  pl: badanie opinii publicznej, opinia publiczna, sondaż wyborczy, CBOS
  pt: sondagem de opinião, opinião pública, sondagem eleitoral, sondagens eleitorais, intenção de voto
  ro: sondaj de opinie, opinie publică, sondaje electorale, intenție de vot
  sk: prieskum verejnej mienky, verejná mienka, prieskum preferencií, volebné preferencie
  sl: javnomnenjska raziskava, javno mnenje, volilne ankete, anketa volitve
  sv: opinionsundersökning, opinionsmätning, väljarbarometer, opinionssiffror, väljarstöd
  see: survey, election

sample:
  bg: извадка, представителна извадка
  cs: výběrový vzorek, reprezentativní vzorek, výběrové šetření, ?vzorek
  da: stikprøve, repræsentativ stikprøve
  de: Stichprobe, repräsentative Stichprobe
  el: δειγματοληψία, δείγμα πληθυσμού, δείγμα
  en: statistical sample, sampling, sample size, survey sample
  es: muestra estadística, muestreo, ?muestra, tamaño muestral
  et: valim, valikuuring
  fi: otos, otanta, otantatutkimus, otoksen, otantatutkimuksen
  fr: échantillon, échantillonnage, panel représentatif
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
  see: survey, statistics

indicator:
  general: true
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
  see: statistics, index, comparison

index:
  bg: индекс, съставен индекс
  cs: index, souhrnný index
  da: indeks, indekstal
  de: Index, Indexwert, Indizes
  el: σύνθετος δείκτης, δείκτης τιμών, ευρετήριο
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

quality of life:
  bg: качество на живот, благосъстояние, удовлетвореност от живота
  cs: kvalita života, životní úroveň, spokojenost se životem
  da: livskvalitet, trivsel, levevilkår, lykke
  de: Lebensqualität, Wohlbefinden, Lebenszufriedenheit, Lebensstandard
  el: ποιότητα ζωής, ευημερία, βιοτικό επίπεδο, βιοτικό επίπεδο ζωής, ευτυχία
  en: quality of life, well-being, life satisfaction, living conditions, happiness, wellbeing, standard of living
  es: calidad de vida, bienestar, condiciones de vida
  et: elukvaliteet, heaolu, rahulolu eluga, elatustase, elukvaliteedi
  fi: elämänlaatu, hyvinvointi, elinolot, elämänlaadun, hyvinvoinnin
  fr: qualité de vie, bien-être de la population, conditions de vie
  ga: cáilíocht beatha, dea-bhail, dálaí maireachtála
  hr: kvaliteta života, dobrobit, životni standard
  hu: életminőség, jóllét, életszínvonal, életkörülmények
  it: qualità della vita, benessere equo e sostenibile, condizioni di vita, vivibilità, BES
  lt: gyvenimo kokybė, gerovė, gyvenimo sąlygos, laimės indeksas, gyvenimo lygis
  lv: dzīves kvalitāte, labklājība, dzīves apstākļi
  mt: kwalità tal-ħajja, benesseri, kundizzjonijiet tal-għajxien
  nl: levenskwaliteit, leefbaarheid, welzijn, brede welvaart
  pl: jakość życia, dobrostan, warunki życia
  pt: qualidade de vida, bem estar, condições de vida, condição de vida
  ro: calitatea vieții, bunăstare, condiții de viață, nivel de trai
  sk: kvalita života, životná úroveň, životné podmienky
  sl: kakovost življenja, blaginja, življenjski pogoji
  sv: livskvalitet, välbefinnande, levnadsförhållanden
  see: income, health, survey

education level:
  bg: образователно равнище, завършено образование
  cs: úroveň vzdělání, dosažené vzdělání
  da: uddannelsesniveau, højest fuldførte uddannelse
  de: Bildungsstand, Bildungsabschluss, Schulabschluss
  el: επίπεδο εκπαίδευσης, μορφωτικό επίπεδο
  en: education level, educational attainment, early school leavers, school dropouts
  es: nivel educativo, nivel de estudios, abandono escolar
  et: haridustase, kõrgeim haridustase
  fi: koulutusaste, koulutustaso
  fr: niveau d'instruction, niveau de diplôme, décrochage scolaire
  ga: leibhéal oideachais, gnóthachtáil oideachais
  hr: stupanj obrazovanja, razina obrazovanja
  hu: iskolai végzettség, legmagasabb iskolai végzettség
  it: livello di istruzione, titolo di studio, abbandono scolastico, dispersione scolastica, laureati percentuale
  lt: išsilavinimas, išsilavinimo lygis
  lv: izglītības līmenis, iegūtā izglītība
  mt: livell ta' edukazzjoni, tluq bikri mill-iskola
  nl: opleidingsniveau, hoogst behaalde opleiding, voortijdig schoolverlaten
  pl: poziom wykształcenia, wykształcenie
  pt: nível de escolaridade, nível de instrução, abandono escolar, escolaridade, níveis de escolaridade, habilitações literárias
  ro: nivel de educație, nivel de instruire, abandon școlar
  sk: úroveň vzdelania, najvyššie dosiahnuté vzdelanie
  sl: stopnja izobrazbe, izobrazba, dosežena izobrazba
  sv: utbildningsnivå, utbildningsbakgrund
  see: education, population

time use:
  bg: използване на времето
  cs: využití času, denní režim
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

microdata:
  bg: микроданни, индивидуални данни
  cs: mikrodata, individuální data
  da: mikrodata, registerdata, individdata
  de: Mikrodaten, Registerdaten
  el: μικροδεδομένα, ατομικά δεδομένα
  en: microdata, register data, individual-level data
  es: microdatos, datos individuales
  et: mikroandmed, registriandmed, üksikandmed
  fi: mikroaineisto, rekisteriaineisto, yksikköaineisto
  fr: microdonnées, données individuelles
  ga: micreashonraí
  hr: mikropodaci, individualni podaci
  hu: mikroadatok, egyedi adatok
  it: microdati, dati elementari
  lt: mikroduomenys, individualūs duomenys
  lv: mikrodati, individuālie dati
  mt: mikrodata
  nl: microdata, registerdata
  pl: mikrodane, dane jednostkowe
  pt: microdados, dados individuais
  ro: microdate, date individuale
  sk: mikroúdaje, individuálne údaje
  sl: mikropodatki, individualni podatki
  sv: mikrodata, registerdata, individdata
  see: statistics, survey, anonymisation

data table:
  general: true
  bg: статистическа таблица, таблица с данни
  cs: statistická tabulka, datová tabulka, kontingenční tabulka, statistických tabulek, datových tabulek, kontingenčních tabulek
  da: statistisk tabel, datatabel, pivottabel
  de: Datentabelle, Kreuztabelle, Pivot-Tabelle, Statistiktabelle
  el: στατιστικός πίνακας, πίνακας δεδομένων
  en: data table, statistical table, cross-tabulation, pivot table
  es: tabla estadística, tabla de datos, tabla dinámica
  et: andmetabel, statistikatabel, risttabel
  fi: tilastotaulukko, taulukkotiedot, ristiintaulukointi, ristiintaulukoinnin
  fr: tableau statistique, tableau de données, tableau croisé
  ga: tábla sonraí, tábla staidrimh
  hr: statistička tablica, tablica podataka, zaokretna tablica
  hu: statisztikai táblázat, adattábla, kereszttábla, kimutatás
  it: tabella statistica, tabella dati, tabella pivot
  lt: statistinė lentelė, duomenų lentelė, suvestinė lentelė
  lv: statistikas tabula, datu tabula, rakurstabula
  mt: tabella statistika, tabella tad-data
  nl: statistische tabel, datatabel, kruistabel, draaitabel
  pl: tablica statystyczna, tabela danych, tabela przestawna
  pt: tabela estatística, quadro estatístico, tabela dinâmica
  ro: tabel statistic, tabel de date, tabel pivot
  sk: štatistická tabuľka, dátová tabuľka, kontingenčná tabuľka, štatistických tabuliek, dátových tabuliek
  sl: statistična tabela, podatkovna tabela, vrtilna tabela
  sv: statistiktabell, datatabell, pivottabell, korstabell
  see: statistics, spreadsheet

average:
  general: true
  bg: средна стойност, средно, медиана, средно аритметично, усреднен
  cs: průměr, průměrná hodnota, medián, průměrný
  da: gennemsnit, gennemsnitlig, median, middelværdi, snit
  de: Durchschnitt, Mittelwert, Median, durchschnittlich, ?Schnitt, durchschnittlicher, durchschnittliche
  el: μέσος όρος, μέση τιμή, διάμεσος, μέσος
  en: average, mean value, median, ?mean
  es: promedio, media aritmética, mediana, ?media
  et: keskmine, keskväärtus, mediaan, keskmised
  fi: keskiarvo, keskimääräinen, mediaani, keskimäärin, keskimääräisen
  fr: moyenne, valeur moyenne, médiane
  ga: ?meán, meánluach, airmheán, airmheáin
  hr: prosjek, srednja vrijednost, medijan, prosječan, prosječno
  hu: átlag, átlagos, medián, középérték
  it: valore medio, media aritmetica, mediana, ?media, ?medie, in media
  lt: vidurkis, vidutinė vertė, mediana, vidutinis
  lv: vidējais rādītājs, vidējā vērtība, mediāna, vidējais, vidēji
  mt: medja, valur medju, medjan, average
  nl: gemiddelde, gemiddeld, mediaan, ?doorsnee
  pl: średnia, wartość średnia, mediana, średnio, przeciętnie
  pt: média aritmética, valor médio, mediana, média
  ro: medie, valoare medie, mediană, ?media
  sk: priemer, priemerná hodnota, medián, priemerný
  sl: povprečje, srednja vrednost, mediana, povprečen, povprečno
  sv: genomsnitt, medelvärde, median, snitt, genomsnittlig, medeltal
  see: statistics, percentage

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
  general: true
  bg: исторически данни, архивни данни
  cs: historická data, archivní data
  da: historiske data, arkivdata
  de: historische Daten, Langzeitdaten, Archivdaten
  el: ιστορικά δεδομένα, ιστορικά στοιχεία, παλαιότερα δεδομένα
  en: historic data, long-term data, past data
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
  see: time series, trend

annual data:
  general: true
  bg: годишни данни, статистически годишник
  cs: roční údaje, roční data, statistická ročenka, statistických ročenek
  da: årlige data, årstal, statistisk årbog
  de: Jahresdaten, Jahreswerte, statistisches Jahrbuch
  el: ετήσια στοιχεία, στατιστική επετηρίδα
  en: annual data, yearly data, statistical yearbook
  es: datos anuales, anuario estadístico
  et: aastaandmed, aastastatistika, statistika aastaraamat
  fi: vuositilasto, vuositiedot, tilastollinen vuosikirja
  fr: données annuelles, annuaire statistique
  ga: sonraí bliantúla, bliainiris staidrimh
  hr: godišnji podaci, statistički ljetopis
  hu: éves adatok, statisztikai évkönyv
  it: dati annuali, annuario statistico
  lt: metiniai duomenys, statistikos metraštis, statistikos metraščio
  lv: gada dati, statistikas gadagrāmata
  mt: data annwali, ktieb annwali tal-istatistika
  nl: jaarcijfers, jaargegevens, statistisch jaarboek
  pl: dane roczne, rocznik statystyczny
  pt: dados anuais, anuário estatístico
  ro: date anuale, anuar statistic
  sk: ročné údaje, štatistická ročenka, štatistických ročeniek
  sl: letni podatki, statistični letopis
  sv: årsdata, årsstatistik, statistisk årsbok
  see: time series, statistics

monthly data:
  general: true
  bg: месечни данни, тримесечни данни
  cs: měsíční údaje, čtvrtletní údaje
  da: månedlige data, månedstal, kvartalstal
  de: Monatsdaten, Quartalsdaten, Monatswerte
  el: μηνιαία στοιχεία, τριμηνιαία στοιχεία
  en: monthly data, quarterly data, monthly figures
  es: datos mensuales, datos trimestrales
  et: kuuandmed, kvartaliandmed
  fi: kuukausitiedot, neljännesvuositiedot, kuukausitilasto
  fr: données mensuelles, données trimestrielles
  ga: sonraí míosúla, sonraí ráithiúla
  hr: mjesečni podaci, tromjesečni podaci
  hu: havi adatok, negyedéves adatok
  it: dati mensili, dati trimestrali
  lt: mėnesiniai duomenys, ketvirtiniai duomenys
  lv: mēneša dati, ceturkšņa dati
  mt: data ta' kull xahar, data trimestrali
  nl: maandcijfers, maandgegevens, kwartaalcijfers
  pl: dane miesięczne, dane kwartalne
  pt: dados mensais, dados trimestrais
  ro: date lunare, date trimestriale
  sk: mesačné údaje, štvrťročné údaje
  sl: mesečni podatki, četrtletni podatki
  sv: månadsdata, månadsstatistik, kvartalsdata
  see: time series, statistics

estimate:
  bg: оценка на данни, приблизителна оценка, предварителни данни, оценявам, приблизителен, приблизителни
  cs: odhad, předběžné údaje, odhadnout
  da: ?skøn, estimat, foreløbige tal, estimere, anslå
  de: Schätzung, Hochrechnung, vorläufige Daten, schätzen, geschätzt
  el: εκτίμηση, προσωρινά στοιχεία
  en: estimate, estimation, provisional data, extrapolation
  es: estimación, datos provisionales, avance de datos, estimaciones
  et: hinnanguline väärtus, esialgsed andmed, eeldatav
  fi: ?arvio, estimaatti, ennakkotiedot, arvioitu, arvioida määrä, arvioidun
  fr: estimation, données provisoires
  ga: meastachán, sonraí sealadacha, meastacháin
  hr: procjena, privremeni podaci, procijeniti
  hu: becslés, előzetes adatok, becsült, becsülni
  it: stima, dati provvisori
  lt: įvertis, išankstiniai duomenys, negalutiniai duomenys, įverčiai
  lv: novērtējums, provizoriskie dati, aplēse
  mt: stima, data provviżorja
  nl: schatting, raming, voorlopige cijfers, ?schatten, geschat
  pl: szacunek, dane szacunkowe, dane wstępne, szacunki, oszacowanie, szacować
  pt: estimativa, dados provisórios
  ro: estimare, date provizorii, estimări
  sk: odhad, predbežné údaje, odhadnúť
  sl: ocena vrednosti, začasni podatki, ocenjen
  sv: skattning, uppskattning, preliminära uppgifter, uppskatta, beräknad
  see: prediction, statistics

correlation:
  bg: корелация, регресионен анализ
  cs: korelace, regresní analýza
  da: korrelation, regressionsanalyse
  de: Korrelation, Regressionsanalyse, ?Zusammenhang
  el: συσχέτιση, ανάλυση παλινδρόμησης
  en: correlation, regression analysis
  es: correlación, análisis de regresión
  et: korrelatsioon, regressioonanalüüs, regressioonanalüüsi
  fi: korrelaatio, regressioanalyysi
  fr: corrélation, analyse de régression
  ga: comhghaol, anailís aischéimnithe
  hr: korelacija, regresijska analiza
  hu: korreláció, regresszióelemzés
  it: correlazione, analisi di regressione
  lt: koreliacija, regresinė analizė
  lv: korelācija, regresijas analīze
  mt: korrelazzjoni, analiżi ta' rigressjoni
  nl: correlatie, regressieanalyse
  pl: korelacja, analiza regresji
  pt: correlação, análise de regressão
  ro: corelație, analiză de regresie
  sk: korelácia, regresná analýza, korelácií
  sl: korelacija, regresijska analiza
  sv: korrelation, regressionsanalys
  see: statistical analysis, data science

statistical analysis:
  bg: статистически анализ, статистически софтуер
  cs: statistická analýza, statistický software, ekonometrie
  da: statistisk analyse, statistiksoftware
  de: statistische Auswertung, statistische Analyse, Statistiksoftware
  el: στατιστική ανάλυση, στατιστικό λογισμικό
  en: statistical analysis, statistical software, econometrics
  es: análisis estadístico, software estadístico, econometría, SPSS
  et: statistiline analüüs, statistikatarkvara, ökonomeetria
  fi: tilastollinen analyysi, tilasto-ohjelma, ekonometria
  fr: analyse statistique, logiciel statistique, économétrie, logiciel R, statisticien, SPSS
  ga: anailís staidrimh, bogearraí staidrimh
  hr: statistička analiza, statistički softver, ekonometrija
  hu: statisztikai elemzés, statisztikai szoftver, ökonometria, ökonometriák
  it: analisi statistica, software statistico, econometria, statistico analista, SPSS
  lt: statistinė analizė, statistinė programinė įranga, ekonometrija
  lv: statistiskā analīze, statistikas programmatūra, ekonometrija
  mt: analiżi statistika, softwer statistiku
  nl: statistische analyse, statistische software, econometrie
  pl: analiza statystyczna, oprogramowanie statystyczne, ekonometria
  pt: análise estatística, software estatístico, econometria, SPSS
  ro: analiză statistică, software statistic, econometrie, SPSS
  sk: štatistická analýza, štatistický softvér, ekonometria
  sl: statistična analiza, statistična programska oprema, ekonometrija
  sv: statistisk analys, statistikprogram, ekonometri
  see: statistics, data analysis, correlation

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
  nl: regionale statistiek, buurtcijfers, wijken en buurten
  pl: statystyka regionalna, bank danych lokalnych
  pt: estatísticas regionais, estatísticas municipais
  ro: statistici regionale, statistici locale
  sk: regionálna štatistika, mestská a obecná štatistika
  sl: regionalna statistika, statistika občin
  sv: regional statistik, kommunstatistik, områdesstatistik
  see: statistics, region, municipality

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
  en: sustainable development goals, agenda 2030
  es: objetivos de desarrollo sostenible, agenda 2030
  et: säästva arengu eesmärgid, kestliku arengu eesmärgid
  fi: kestävän kehityksen tavoitteet, agenda 2030
  fr: objectifs de développement durable, agenda 2030, objectifs mondiaux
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
  bg: цифрова икономика, ДЕСИ, използване на интернет
  cs: digitální ekonomika, využívání internetu
  da: digital økonomi, it-anvendelse
  de: digitale Wirtschaft, Internetnutzung, Digitalisierungsgrad, DESI
  el: ψηφιακή οικονομία, χρήση διαδικτύου
  en: digital economy, internet usage, digital decade, DESI
  es: economía digital, uso de internet, década digital
  et: digimajandus, internetikasutus, internetikasutused
  fi: digitalous, internetin käyttö, digitalouden
  fr: économie numérique, usage d'internet, fracture numérique, secteur numérique
  ga: geilleagar digiteach, úsáid an idirlín
  hr: digitalno gospodarstvo, korištenje interneta
  hu: digitális gazdaság, internethasználat, internethasználatok
  it: economia digitale, uso di internet, divario digitale, settore digitale
  lt: skaitmeninė ekonomika, naudojimasis internetu
  lv: digitālā ekonomika, interneta lietošana
  mt: ekonomija diġitali, użu tal-internet
  nl: digitale economie, internetgebruik, digitale kloof
  pl: gospodarka cyfrowa, korzystanie z internetu
  pt: economia digital, utilização da internet
  ro: economie digitală, utilizarea internetului
  sk: digitálna ekonomika, využívanie internetu
  sl: digitalno gospodarstvo, uporaba interneta
  sv: digital ekonomi, internetanvändning
  see: economy, digital skills

urbanisation:
  bg: урбанизация, градско население, селско население
  cs: urbanizace, městské obyvatelstvo, venkovské obyvatelstvo
  da: urbanisering, bybefolkning, landbefolkning
  de: Verstädterung, Urbanisierung, Stadtbevölkerung, Landbevölkerung
  el: αστικοποίηση, αστικός πληθυσμός, αγροτικός πληθυσμός
  en: urbanisation, urban population, rural population
  es: urbanización de la población, población urbana, población rural, despoblación
  et: linnastumine, linnarahvastik, maarahvastik, linnastumise
  fi: kaupungistuminen, kaupunkiväestö, maaseutuväestö, kaupungistumisen
  fr: urbanisation, population urbaine, population rurale
  ga: uirbiú, daonra uirbeach, daonra tuaithe, uirbithe
  hr: urbanizacija, gradsko stanovništvo, ruralno stanovništvo
  hu: urbanizáció, városi népesség, vidéki népesség
  it: urbanizzazione, popolazione urbana, spopolamento
  lt: urbanizacija, miesto gyventojai, kaimo gyventojai
  lv: urbanizācija, pilsētu iedzīvotāji, lauku iedzīvotāji
  mt: urbanizzazzjoni, popolazzjoni urbana
  nl: verstedelijking, stedelijke bevolking, plattelandsbevolking
  pl: urbanizacja, ludność miejska, ludność wiejska
  pt: urbanização da população, população urbana, população rural, despovoamento
  ro: urbanizare, populație urbană, populație rurală
  sk: urbanizácia, mestské obyvateľstvo, vidiecke obyvateľstvo, urbanizácií
  sl: urbanizacija, mestno prebivalstvo, podeželsko prebivalstvo
  sv: urbanisering, tätortsbefolkning, landsbygdsbefolkning
  see: population, city, rural development

population ageing:
  bg: застаряване на населението
  cs: stárnutí populace, stárnutí obyvatelstva
  da: aldring, aldrende befolkning
  de: alternde Bevölkerung, Altersquotient, Bevölkerungsalterung, Überalterung
  el: γήρανση πληθυσμού
  en: population ageing, old-age dependency ratio
  es: envejecimiento de la población, índice de envejecimiento, envejecimiento
  et: rahvastiku vananemine, rahvastiku vananemise
  fi: väestön ikääntyminen, huoltosuhde, huoltosuhteen
  fr: vieillissement de la population, indice de vieillissement
  ga: aosú an daonra
  hr: starenje stanovništva, indeks starenja
  hu: népesség öregedése, elöregedés, öregedési index
  it: invecchiamento della popolazione, indice di vecchiaia
  lt: gyventojų senėjimas, visuomenės senėjimas
  lv: sabiedrības novecošanās, iedzīvotāju novecošanās
  mt: tixjiħ tal-popolazzjoni
  nl: vergrijzing, grijze druk
  pl: starzenie się społeczeństwa, starzenie się ludności
  pt: envelhecimento da população, índice de envelhecimento
  ro: îmbătrânirea populației
  sk: starnutie obyvateľstva, index starnutia
  sl: staranje prebivalstva, indeks staranja
  sv: åldrande befolkning, försörjningskvot
  see: demography, older people, age

infant mortality:
  bg: детска смъртност
  cs: kojenecká úmrtnost
  da: spædbørnsdødelighed
  de: Säuglingssterblichkeit, Kindersterblichkeit
  el: βρεφική θνησιμότητα
  en: infant mortality, child mortality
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
  nl: zuigelingensterfte, kindersterfte
  pl: umieralność niemowląt, śmiertelność niemowląt
  pt: mortalidade infantil
  ro: mortalitate infantilă
  sk: dojčenská úmrtnosť
  sl: umrljivost dojenčkov
  sv: spädbarnsdödlighet
  see: death, birth, child

youth unemployment:
  bg: младежка безработица
  cs: nezaměstnanost mladých, NEET
  da: ungdomsarbejdsløshed, NEET
  de: Jugendarbeitslosigkeit, NEET
  el: ανεργία των νέων
  en: youth unemployment, NEET
  es: desempleo juvenil, paro juvenil, ninis
  et: noorte töötus, NEET-noored
  fi: nuorisotyöttömyys, NEET-nuoret, nuorisotyöttömyyden
  fr: chômage des jeunes, NEET
  ga: dífhostaíocht i measc na hóige
  hr: nezaposlenost mladih, NEET
  hu: ifjúsági munkanélküliség, NEET
  it: disoccupazione giovanile, NEET
  lt: jaunimo nedarbas, NEET
  lv: jauniešu bezdarbs, NEET
  mt: qgħad fost iż-żgħażagħ, NEET
  nl: jeugdwerkloosheid, NEET
  pl: bezrobocie młodzieży, NEET
  pt: desemprego jovem, jovens NEET
  ro: șomajul în rândul tinerilor, tineri NEET
  sk: nezamestnanosť mladých, NEET
  sl: brezposelnost mladih, NEET
  sv: ungdomsarbetslöshet, NEET
  see: unemployment, young people

temporary work:
  bg: временна заетост, сезонна работа, срочен трудов договор, граждански договор, временна работа
  cs: dočasná práce, sezónní práce, práce na dobu určitou, DPP, dohoda o práci
  da: midlertidigt arbejde, sæsonarbejde, tidsbegrænset ansættelse, vikararbejde, vikariat
  de: befristete Beschäftigung, Saisonarbeit, Minijob, 450-Euro-Job, Aushilfen
  el: προσωρινή απασχόληση, εποχική εργασία
  en: temporary work, seasonal work, fixed-term contract, temp job, temp work, short-term contract, temporary contract
  es: trabajo temporal, trabajo de temporada, contrato temporal, empleo temporal, ?eventual, trabajo eventual
  et: ajutine töö, hooajatöö, tähtajaline leping
  fi: määräaikainen työ, kausityö, vuokratyö, määräaikaiset, vuokratyöntekijä
  fr: emploi temporaire, travail saisonnier, CDD, contrats courts, contrat saisonnier, emplois temporaires
  ga: obair shealadach, obair shéasúrach
  hr: privremeni rad, sezonski rad, ugovor na određeno, ugovor o djelu, sezonac, sezonca
  hu: idénymunka, határozott idejű foglalkoztatás, alkalmi munka, idénymunkák, kölcsönzött munkaerő, EFO
  it: lavoro a tempo determinato, lavoro stagionale, lavoro precario, contratto a termine, tempo determinato, lavoro interinale
  lt: laikinas darbas, sezoninis darbas, terminuota sutartis
  lv: pagaidu darbs, sezonas darbs
  mt: xogħol temporanju, xogħol staġjonali
  nl: tijdelijk werk, seizoenswerk, flexwerk, uitzendwerk, oproepkracht, seizoenarbeid
  pl: praca tymczasowa, praca sezonowa, umowa na czas określony, umowa zlecenie, praca dorywcza
  pt: trabalho temporário, trabalho sazonal, contrato a termo, contrato a prazo, contrato temporário
  ro: muncă temporară, muncă sezonieră, contract pe durată determinată, contracte temporare, contract temporar, job temporar
  sk: dočasná práca, sezónna práca, dohoda o vykonaní práce, dohodár, dohoda o brigáde
  sl: začasno delo, sezonsko delo, zaposlitev za določen čas, začasna zaposlitev, podjemna pogodba, začasne zaposlitve
  sv: tidsbegränsad anställning, säsongsarbete, visstidsanställning, vikariat, timanställd, säsongsjobb
  see: employment, working time

undeclared work:
  bg: недеклариран труд, сива икономика
  cs: nelegální práce, práce načerno, šedá ekonomika
  da: sort arbejde, skyggeøkonomi
  de: Schwarzarbeit, Schattenwirtschaft
  el: αδήλωτη εργασία, παραοικονομία
  en: undeclared work, shadow economy, informal economy, black market work, moonlighting, working illegally, cash in hand
  es: trabajo no declarado, economía sumergida, trabajo en negro, trabajo sumergido
  et: ümbrikupalk, varimajandus, deklareerimata töö, ümbrikupalga
  fi: pimeä työ, harmaa talous
  fr: travail dissimulé, travail au noir, économie souterraine, travail non déclaré, travailler au noir
  ga: obair neamhdhearbhaithe, scáthgheilleagar
  hr: neprijavljeni rad, siva ekonomija, rad na crno
  hu: feketemunka, be nem jelentett munka, árnyékgazdaság, feketemunkák
  it: lavoro nero, lavoro sommerso, economia sommersa, lavoro irregolare
  lt: nelegalus darbas, nedeklaruotas darbas, šešėlinė ekonomika
  lv: nedeklarēta nodarbinātība, ēnu ekonomika
  mt: xogħol mhux iddikjarat, ekonomija moħbija
  nl: zwartwerk, schaduweconomie
  pl: praca na czarno, szara strefa
  pt: trabalho não declarado, economia paralela, trabalhar sem contrato, trabalho informal
  ro: muncă la negru, economie subterană, lucru la negru, muncă nedeclarată
  sk: čierna práca, nelegálna práca, tieňová ekonomika
  sl: delo na črno, siva ekonomija
  sv: svartarbete, svart ekonomi, odeklarerat arbete
  see: employment, labour market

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
  cs: panelové šetření, longitudinální studie, kohortová studie
  da: panelundersøgelse, længdesnitsundersøgelse, kohorteundersøgelse
  de: Panelstudie, Längsschnittstudie, Kohortenstudie
  el: διαχρονική έρευνα, έρευνα πάνελ
  en: panel study, longitudinal study, cohort study
  es: estudio longitudinal, datos de panel, estudio de cohortes
  et: paneeluuring, pikiuuring, kohortuuring
  fi: paneelitutkimus, pitkittäistutkimus, kohorttitutkimus, paneelitutkimuksen, pitkittäistutkimuksen
  fr: étude longitudinale, données de panel, cohorte
  ga: staidéar fadaimseartha, staidéar painéil
  hr: longitudinalno istraživanje, panel istraživanje, kohortna studija
  hu: panelvizsgálat, longitudinális vizsgálat, kohorszvizsgálat, panelvizsgálatok, kohorszvizsgálatok
  it: studio longitudinale, dati panel, studio di coorte
  lt: panelinis tyrimas, tęstinis tyrimas, kohortinis tyrimas
  lv: paneļpētījums, longitudinālais pētījums, kohortas pētījums
  mt: studju lonġitudinali, studju tal-koorti
  nl: panelonderzoek, longitudinaal onderzoek, cohortonderzoek
  pl: badanie panelowe, badanie podłużne, badanie kohortowe
  pt: estudo longitudinal, dados em painel, estudo de coorte
  ro: studiu longitudinal, date de panel, studiu de cohortă
  sk: panelové zisťovanie, longitudinálna štúdia, kohortová štúdia
  sl: panelna raziskava, longitudinalna študija, kohortna študija
  sv: panelstudie, longitudinell studie, kohortstudie
  see: survey, research

probability:
  bg: вероятност, статистическа грешка, вероятен, вероятни
  cs: pravděpodobnost, statistická chyba, interval spolehlivosti, pravděpodobný
  da: sandsynlighed, konfidensinterval, usikkerhed
  de: Wahrscheinlichkeit, Konfidenzintervall, Fehlerspanne
  el: πιθανότητα, διάστημα εμπιστοσύνης
  en: probability, confidence interval, margin of error
  es: probabilidad, intervalo de confianza, margen de error
  et: tõenäosus, usaldusvahemik, usalduspiir
  fi: todennäköisyys, luottamusväli, virhemarginaali, todennäköisyyden
  fr: probabilité, intervalle de confiance, marge d'erreur, ?hasard
  ga: dóchúlacht, eatramh muiníne
  hr: vjerojatnost, interval pouzdanosti, vjerojatan
  hu: valószínűség, konfidencia-intervallum, hibahatár, konfidencia-intervallumok
  it: probabilità, intervallo di confidenza, margine di errore
  lt: tikimybė, pasikliautinasis intervalas
  lv: varbūtība, ticamības intervāls
  mt: probabbiltà, marġni ta' żball
  nl: waarschijnlijkheid, kansberekening, foutmarge
  pl: prawdopodobieństwo, przedział ufności, margines błędu, losowość, prawdopodobny
  pt: probabilidade, intervalo de confiança, margem de erro
  ro: probabilitate, interval de încredere, marjă de eroare
  sk: pravdepodobnosť, interval spoľahlivosti, pravdepodobný
  sl: verjetnost, interval zaupanja, verjeten
  sv: sannolikhet, konfidensintervall, felmarginal
  see: statistical analysis, sample
