# Environment: climate, weather, air, water, waste, noise, nature, animals.

environment:
  bg: околна среда, екологичен, екологични
  cs: životní prostředí, ekologický, environmentální
  da: miljø, miljødata, miljøforhold
  de: Umwelt, ökologisch, Umweltdaten
  el: περιβάλλον, περιβαλλοντικός, περιβάλλοντος
  en: environment, environmental data, environmental, green issues
  es: medio ambiente, medioambiente, medioambiental, ambiental, entorno natural
  et: keskkond, keskkonna, keskkonnaalane, keskkonnaalase
  fi: ympäristö, ympäristötiedot, ekologinen, ekologisen
  fr: environnement, environnemental
  ga: comhshaol, timpeallacht, comhshaoil, imshaol
  hr: okoliš, ekološki, okolišni
  hu: környezet, ökológiai, környezeti adatok, környezeti
  it: ambiente, ambientale
  lt: aplinka, aplinkosauginis
  lv: vide
  mt: ambjent, ambjentali
  nl: milieu, leefmilieu, ?omgeving, ecologisch, milieugegevens
  pl: środowisko, środowisko naturalne, ekologiczny
  pt: ambiente, meio ambiente, ambiental
  ro: mediu, mediu înconjurător, mediului
  sk: životné prostredie, ekologický, environmentálny
  sl: okolje, okoljski, ekološki
  sv: miljö, miljön, miljödata
  see: nature, climate, environment agency
  see mt: ERA

environmental protection:
  bg: опазване на околната среда, екозащита
  cs: ochrana životního prostředí
  da: miljøbeskyttelse, miljøindsats
  de: Umweltschutz
  el: προστασία του περιβάλλοντος, περιβαλλοντική προστασία
  en: environmental protection, protect the environment
  es: protección del medio ambiente, protección ambiental, protección medioambiental, proteger el medio ambiente
  et: keskkonnakaitse, keskkonnahoid, keskkonnahoiu
  fi: ympäristönsuojelu, suojella ympäristöä
  fr: protection de l'environnement, protéger l'environnement
  ga: cosaint an chomhshaoil
  hr: zaštita okoliša
  hu: környezetvédelem, környezetvédelmi
  it: tutela dell'ambiente, protezione ambientale, tutela ambientale, difesa dell'ambiente
  lt: aplinkos apsauga, aplinkosauga
  lv: vides aizsardzība
  mt: ħarsien tal-ambjent
  nl: milieubescherming
  pl: ochrona środowiska
  pt: proteção do ambiente, proteção ambiental, proteger o ambiente, defesa do ambiente
  ro: protecția mediului, protecție mediu
  sk: ochrana životného prostredia
  sl: varstvo okolja, okoljevarstvo
  sv: miljöskydd, miljövård, miljöarbete
  see: environment, nature conservation, sustainability, environment agency, eco-friendly
  see cs: ochránci přírody, ekolog
  see en: environmentalist
  see es: ecologista
  see fi: SYKE
  see hr: ekolog, zaštitar okoliša, ekolozi
  see hu: környezetvédő
  see pl: ekolodzy
  see pt: ambientalista
  see ro: Garda de Mediu
  see sl: ekolog

environment agency:
  bg: агенция по околна среда
  cs: agentura pro životní prostředí
  da: miljømyndighed, Miljøstyrelsen
  de: Umweltamt, Umweltbehörde
  el: οργανισμός περιβάλλοντος
  en: environment agency, EPA
  es: agencia de medio ambiente
  et: keskkonnaamet, keskkonnaameti
  fi: ympäristöviranomainen, ympäristöviranomaisen
  fr: agence de l'environnement
  ga: gníomhaireacht comhshaoil
  hr: agencija za okoliš
  hu: környezetvédelmi hatóság
  it: agenzia per l'ambiente, ARPA
  lt: aplinkos apsaugos agentūra
  lv: vides aģentūra
  mt: awtorità għall-ambjent
  nl: milieudienst, omgevingsdienst
  pl: agencja ochrony środowiska
  pt: agência do ambiente, APA
  ro: agenția pentru protecția mediului, APM
  sk: agentúra životného prostredia
  sl: agencija za okolje, ARSO
  sv: miljömyndighet, Naturvårdsverket
  see: environmental protection, environment, weather, eco-friendly

climate:
  bg: климат, климатични данни, климатичен, климата, климатични
  cs: klima, podnebí, klimatologie, klimatický, klimatu
  da: klima, klimadata, klimatologi
  de: Klima, Klimadaten, Klimatologie, klimatisch
  el: κλίμα, κλιματολογία, κλιματικός
  en: climate, climate data, climatology
  es: clima, climatología, datos climáticos, climático, clima local
  et: kliima, kliimaandmed
  fi: ilmasto, ilmastotiedot
  fr: climat, climatologie
  ga: aeráid, aeráide
  hr: klima, klimatologija, klimatski
  hu: éghajlat, ?klíma, klimatológia, éghajlati, klimatológiai
  it: clima, climatologia, climatico
  lt: klimatas
  lv: klimats
  mt: klima, klimatiku
  nl: klimaat, klimatologisch, klimaatdata
  pl: klimat, klimatologia, klimatyczny
  pt: clima, climatologia, climático
  ro: ?climă, climatologie, climatic
  sk: podnebie, klíma, klimatológia, klimatický, klimatológií
  sl: podnebje, podnebni podatki, podnebni, klima Zemlje, klimatski
  sv: klimat, klimatdata, klimatet, klimatologi
  see: weather, climate change, climate zone

climate change:
  bg: изменение на климата, глобално затопляне, климатични промени, климатична криза, затопляне
  cs: změna klimatu, globální oteplování, klimatická změna, klimatická krize, oteplování
  da: klimaforandringer, global opvarmning, klimakrise
  de: Klimawandel, Erderwärmung, Klimakrise, globale Erwärmung
  el: κλιματική αλλαγή, υπερθέρμανση του πλανήτη, κλιματική κρίση, υπερθέρμανση, παγκόσμια θέρμανση
  en: climate change, global warming, climate crisis, climate emergency, global heating
  es: cambio climático, calentamiento global, crisis climática, emergencia climática
  et: kliimamuutus, kliimasoojenemine, kliimakriis, globaalne soojenemine, kliimamuutused, kliimasoojenemise, kliimakriisi
  fi: ilmastonmuutos, ilmaston lämpeneminen, ilmastokriisi, lämpeneminen, ilmastonmuutoksen, lämpenemisen
  fr: changement climatique, réchauffement climatique, dérèglement climatique, réchauffement, crise climatique, dérèglement
  ga: athrú aeráide, téamh domhanda, téamh an domhain, géarchéim aeráide, athrú aeráide domhanda
  hr: klimatske promjene, globalno zatopljenje, globalno zagrijavanje, klimatska kriza
  hu: éghajlatváltozás, klímaváltozás, globális felmelegedés, klímaválság, felmelegedés
  it: cambiamento climatico, cambiamenti climatici, riscaldamento globale, crisi climatica, emergenza climatica, surriscaldamento globale
  lt: klimato kaita, visuotinis atšilimas, klimato krizė, globalinis atšilimas, klimato pokyčiai
  lv: klimata pārmaiņas, globālā sasilšana, klimata krīze, klimata izmaiņas
  mt: tibdil fil-klima, tisħin globali, bidla fil-klima, kriżi klimatika, tisħin tad-dinja
  nl: klimaatverandering, opwarming van de aarde, klimaatcrisis, klimaatopwarming, klimaat verandert
  pl: zmiana klimatu, zmiany klimatu, globalne ocieplenie, zmiany klimatyczne, kryzys klimatyczny, ocieplenie klimatu
  pt: alterações climáticas, aquecimento global, mudanças climáticas, crise climática, emergência climática, alteração climática
  ro: schimbări climatice, încălzire globală, schimbare climatică, criza climatică
  sk: zmena klímy, globálne otepľovanie, klimatická kríza, klimatické zmeny, otepľovanie, klimatických zmien
  sl: podnebne spremembe, globalno segrevanje, klimatske spremembe, segrevanje ozračja, podnebna kriza
  sv: klimatförändring, klimatförändringar, global uppvärmning, klimatkris
  see: climate, greenhouse gas, climate adaptation, climate action
  see da: drivhuseffekt

climate action:
  bg: действия в областта на климата
  cs: ochrana klimatu
  da: klimaindsats
  de: Klimaschutz
  el: δράση για το κλίμα
  en: climate action, climate protection, climate change mitigation
  es: acción climática
  et: kliimameetmed
  fi: ilmastotoimet
  fr: action climatique
  ga: gníomhú ar son na haeráide
  hr: klimatsko djelovanje
  hu: klímavédelem
  it: azione per il clima
  lt: klimato kaitos švelninimas
  lv: klimata pārmaiņu mazināšana
  mt: azzjoni klimatika
  nl: klimaatactie, klimaatmitigatie
  pl: ochrona klimatu
  pt: ação climática
  ro: acțiune climatică
  sk: ochrana klímy
  sl: podnebni ukrepi
  sv: klimatåtgärder
  see: climate change, climate neutrality, climate plan
  broader: environmental protection

climate adaptation:
  bg: адаптация към изменението на климата
  cs: adaptace na změnu klimatu
  da: klimatilpasning, klimasikring
  de: Klimaanpassung, Anpassung an den Klimawandel
  el: προσαρμογή στην κλιματική αλλαγή, κλιματική προσαρμογή
  en: climate adaptation, climate resilience
  es: adaptación al cambio climático
  et: kliimamuutustega kohanemine
  fi: ilmastonmuutokseen sopeutuminen
  fr: adaptation au changement climatique, adaptation climatique
  ga: oiriúnú don athrú aeráide
  hr: prilagodba klimatskim promjenama
  hu: alkalmazkodás az éghajlatváltozáshoz, klímaadaptáció
  it: adattamento ai cambiamenti climatici, adattamento climatico
  lt: prisitaikymas prie klimato kaitos
  lv: pielāgošanās klimata pārmaiņām
  mt: adattament għat-tibdil fil-klima
  nl: klimaatadaptatie
  pl: adaptacja do zmian klimatu
  pt: adaptação às alterações climáticas, adaptação climática
  ro: adaptarea la schimbările climatice
  sk: adaptácia na zmenu klímy
  sl: prilagajanje podnebnim spremembam
  sv: klimatanpassning
  see: climate change, heatwave, flood, urban heat island, green roof
  see fr: PNACC
  see it: PNACC

climate neutrality:
  bg: климатична неутралност, въглероден неутралитет
  cs: klimatická neutralita, uhlíková neutralita, bezemisní
  da: klimaneutralitet, CO2-neutral, klimaneutral, netto nul
  de: Klimaneutralität, klimaneutral, CO2-neutral, Netto-Null, Kohlenstoffneutralität
  el: κλιματική ουδετερότητα, μηδενικές εκπομπές, net zero
  en: climate neutrality, carbon neutral, net zero, zero emissions
  es: neutralidad climática, neutralidad de carbono, cero emisiones, emisiones netas cero
  et: kliimaneutraalsus, süsinikuneutraalsus, süsinikuneutraalne, kliimaneutraalne
  fi: hiilineutraalius, ilmastoneutraalius, hiilineutraali, nettonolla, ilmastoneutraali, hiilineutraaliuden, ilmastoneutraaliuden
  fr: neutralité carbone, neutralité climatique, zéro émission, net zéro
  ga: neodracht aeráide, neodracht ó thaobh carbóin
  hr: klimatska neutralnost, ugljična neutralnost
  hu: klímasemlegesség, karbonsemlegesség, klímasemleges, karbonsemleges, nettó nulla
  it: neutralità climatica, neutralità carbonica, emissioni zero, carbon neutral, zero emissioni
  lt: neutralumas klimatui, klimatui neutralus
  lv: klimatneitralitāte, klimatneitrāls
  mt: newtralità klimatika, żero emissjonijiet
  nl: klimaatneutraliteit, klimaatneutraal, CO2-neutraal, netto nul, nuluitstoot
  pl: neutralność klimatyczna, zeroemisyjność, bezemisyjny
  pt: neutralidade climática, neutralidade carbónica, emissões zero, zero emissões
  ro: neutralitate climatică, zero emisii, emisii zero, net zero
  sk: klimatická neutralita, uhlíková neutralita, bezemisný
  sl: podnebna nevtralnost, ogljična nevtralnost, brezogljičen
  sv: klimatneutralitet, klimatneutral, nettonoll, koldioxidneutral
  see: climate change, greenhouse gas, decarbonisation, European Green Deal
  see sv: fossilfri

decarbonisation:
  bg: декарбонизация
  cs: dekarbonizace
  da: dekarbonisering
  de: Dekarbonisierung
  el: απανθρακοποίηση
  en: decarbonisation, decarbonization
  es: descarbonización, descarbonizar
  et: dekarboniseerimine
  fi: hiilestä irtautuminen
  fr: décarbonation
  ga: dícharbónú
  hr: dekarbonizacija
  hu: dekarbonizáció
  it: decarbonizzazione
  lt: dekarbonizacija
  lv: dekarbonizācija
  mt: dekarbonizzazzjoni
  nl: decarbonisatie
  pl: dekarbonizacja
  pt: descarbonização, descarbonizar
  ro: decarbonizare
  sk: dekarbonizácia, dekarbonizácií
  sl: razogljičenje, dekarbonizacija
  sv: utfasning av fossila bränslen
  see: climate neutrality, energy transition, European Green Deal
  broader: climate action

European Green Deal:
  bg: Зелена сделка
  cs: Zelená dohoda, Green Deal
  da: den grønne pagt, Green Deal
  de: Grüner Deal, Green Deal
  el: Πράσινη Συμφωνία
  en: European Green Deal, Green Deal
  es: Pacto Verde
  et: roheline kokkulepe
  fi: vihreän kehityksen ohjelma
  fr: pacte vert
  ga: Comhaontú Glas
  hr: Zeleni plan
  hu: zöld megállapodás
  it: Green Deal
  lt: žaliasis kursas
  lv: zaļais kurss
  mt: Patt Ekoloġiku
  nl: Green Deal
  pl: Zielony Ład
  pt: Pacto Ecológico
  ro: Pactul verde
  sk: zelená dohoda, Green Deal
  sl: zeleni dogovor
  sv: gröna given
  see: climate neutrality, energy transition, decarbonisation

greenhouse gas:
  bg: парникови газове
  cs: skleníkové plyny, skleníkový plyn
  da: drivhusgas, drivhusgasser, drivhusgasudledning
  de: Treibhausgas, THG, Treibhausgasemissionen
  el: αέρια του θερμοκηπίου, αέριο του θερμοκηπίου
  en: greenhouse gas, greenhouse gases, GHG
  es: gases de efecto invernadero, GEI
  et: kasvuhoonegaasid
  fi: kasvihuonekaasu, kasvihuonekaasupäästöt
  fr: gaz à effet de serre, GES
  ga: gás ceaptha teasa, gásanna ceaptha teasa
  hr: staklenički plinovi
  hu: üvegházhatású gáz, üvegházgáz
  it: gas serra, gas a effetto serra, gas climalteranti, emissioni serra
  lt: šiltnamio efektą sukeliančios dujos, šiltnamio dujos, ŠESD
  lv: siltumnīcefekta gāzes, SEG emisijas
  mt: gass serra
  nl: broeikasgas, broeikasgassen, broeikasgasemissies
  pl: gazy cieplarniane, emisja gazów
  pt: gases com efeito de estufa, GEE, gases de estufa
  ro: gaze cu efect de seră
  sk: skleníkové plyny, skleníkový plyn
  sl: toplogredni plini
  sv: växthusgas, växthusgaser, utsläpp av växthusgaser, klimatutsläpp
  see: carbon dioxide, climate change, carbon footprint, emission, emissions trading, emission inventory

carbon dioxide:
  bg: въглероден диоксид, CO2, емисии на CO2
  cs: oxid uhličitý, CO2, emise CO2
  da: kuldioxid, CO2, carbondioxid, CO2-udledning, CO2-udslip
  de: Kohlendioxid, CO2, CO2-Emissionen
  el: διοξείδιο του άνθρακα, CO2, εκπομπές CO2
  en: carbon dioxide, CO2, CO2 emissions, carbon emissions
  es: dióxido de carbono, CO2, emisiones de CO2, emisiones de carbono
  et: süsinikdioksiid, CO2, CO2 heide
  fi: hiilidioksidi, CO2, hiilidioksidipäästöt, CO2-päästöt
  fr: dioxyde de carbone, CO2, gaz carbonique, émissions de CO2, émissions de carbone
  ga: dé-ocsaíd charbóin, CO2, astaíochtaí CO2, astaíochtaí carbóin
  hr: ugljikov dioksid, CO2, emisije CO2
  hu: szén-dioxid, CO2, CO2-kibocsátás, szén-dioxid-kibocsátás
  it: anidride carbonica, CO2, emissioni di CO2
  lt: anglies dioksidas, CO2, CO2 emisijos
  lv: oglekļa dioksīds, CO2, CO2 emisijas
  mt: dijossidu tal-karbonju, CO2, emissjonijiet ta' CO2, emissjonijiet tal-karbonju
  nl: koolstofdioxide, CO2, CO2-uitstoot, CO2-emissie
  pl: dwutlenek węgla, CO2, emisja CO2
  pt: dióxido de carbono, CO2, gás carbónico, emissões de CO2
  ro: dioxid de carbon, CO2, emisii de CO2, emisii de carbon
  sk: oxid uhličitý, CO2, emisie CO2
  sl: ogljikov dioksid, CO2, emisije CO2
  sv: koldioxid, CO2, koldioxidutsläpp
  see: greenhouse gas, climate change, emission
  broader: greenhouse gas

carbon footprint:
  bg: въглероден отпечатък
  cs: uhlíková stopa, uhlíkový otisk
  da: CO2-aftryk, klimaaftryk, klimaregnskab, CO2-regnskab
  de: CO2-Fußabdruck, CO2-Bilanz, Klimabilanz
  el: αποτύπωμα άνθρακα, ανθρακικό αποτύπωμα
  en: carbon footprint, CO2 footprint
  es: huella de carbono, huella de CO2
  et: süsiniku jalajälg, CO2 jalajälg, süsinikujalajälg
  fi: hiilijalanjälki, hiilijalanjäljen
  fr: empreinte carbone, bilan carbone, bilan GES, empreinte CO2
  ga: lorg carbóin
  hr: ugljični otisak
  hu: karbonlábnyom, karbonlábnyomok
  it: impronta di carbonio, carbon footprint
  lt: anglies pėdsakas, CO2 pėdsakas
  lv: oglekļa pēda, CO2 pēda
  mt: impronta tal-karbonju
  nl: koolstofvoetafdruk, CO2-voetafdruk
  pl: ślad węglowy, ślad CO2
  pt: pegada de carbono, pegada de CO2
  ro: amprentă de carbon, calcul amprentă carbon
  sk: uhlíková stopa
  sl: ogljični odtis
  sv: koldioxidavtryck, klimatavtryck
  see: greenhouse gas, sustainability, ecological footprint, life cycle assessment, sustainability reporting, emission inventory, ESG
  see da: CO2-beregner
  see de: CO2-Rechner
  see en: carbon calculator
  see es: calcular huella
  see fi: hiilijalanjälkilaskuri, päästölaskuri
  see fr: calculer son empreinte
  see hu: karbonkalkulátor
  see nl: CO2-calculator
  see pt: calcular pegada
  see sv: klimatpåverkan, klimatkalkylator

ecological footprint:
  bg: екологичен отпечатък
  cs: ekologická stopa
  da: økologisk fodaftryk
  de: ökologischer Fußabdruck
  el: οικολογικό αποτύπωμα
  en: ecological footprint
  es: huella ecológica
  et: ökoloogiline jalajälg
  fi: ekologinen jalanjälki, ympäristöjalanjälki
  fr: empreinte écologique
  ga: lorg éiceolaíoch
  hr: ekološki otisak
  hu: ökológiai lábnyom, ökolábnyom
  it: impronta ecologica
  lt: ekologinis pėdsakas
  lv: ekoloģiskā pēda
  mt: impronta ekoloġika
  nl: ecologische voetafdruk
  pl: ślad ekologiczny
  pt: pegada ecológica
  ro: amprentă ecologică
  sk: ekologická stopa
  sl: okoljski odtis
  sv: ekologiskt fotavtryck
  see: carbon footprint, sustainability, life cycle assessment

life cycle assessment:
  bg: оценка на жизнения цикъл
  cs: posuzování životního cyklu
  da: livscyklusanalyse, LCA
  de: Ökobilanz, Lebenszyklusanalyse
  el: ανάλυση κύκλου ζωής
  en: life cycle assessment, LCA
  es: análisis de ciclo de vida
  et: olelusringi hindamine
  fi: elinkaariarviointi, LCA
  fr: analyse du cycle de vie, ACV
  ga: measúnú saolré
  hr: procjena životnog ciklusa
  hu: életciklus-elemzés, LCA
  it: analisi del ciclo di vita, LCA
  lt: gyvavimo ciklo vertinimas
  lv: dzīves cikla novērtējums
  mt: valutazzjoni taċ-ċiklu tal-ħajja
  nl: levenscyclusanalyse, LCA
  pl: ocena cyklu życia
  pt: análise do ciclo de vida, ACV
  ro: evaluarea ciclului de viață
  sk: posudzovanie životného cyklu
  sl: analiza življenjskega cikla
  sv: livscykelanalys, LCA
  see: carbon footprint, sustainability, ecological footprint

sustainability:
  bg: устойчиво развитие, устойчивост, устойчив
  cs: udržitelnost, udržitelný rozvoj, udržitelný
  da: bæredygtighed, bæredygtig udvikling
  de: Nachhaltigkeit, nachhaltige Entwicklung, nachhaltig, ökologische Nachhaltigkeit, ?grün
  el: βιωσιμότητα, αειφορία, βιώσιμη ανάπτυξη, βιώσιμος, αειφόρος ανάπτυξη
  en: sustainability, sustainable development
  es: sostenibilidad, desarrollo sostenible, sostenible, sustentable
  et: kestlikkus, jätkusuutlikkus, säästev areng, jätkusuutlik, kestlik, säästlik
  fi: kestävyys, kestävä kehitys, kestävä, vastuullisuus, ekologisuus, kestävyyden, vastuullisuuden
  fr: développement durable, durabilité, durable, développement soutenable
  ga: inbhuanaitheacht, forbairt inbhuanaithe, inbhuanaithe
  hr: održivost, održivi razvoj, održiv
  hu: fenntarthatóság, fenntartható fejlődés, fenntartható, ?zöld
  it: sostenibilità, sviluppo sostenibile, sostenibile, ecosostenibile, sostenibilità ambientale
  lt: tvarumas, darnus vystymasis, tvarus, darnumas
  lv: ilgtspēja, ilgtspējīga attīstība, ilgtspējīgs, ilgtspējība
  mt: sostenibbiltà, żvilupp sostenibbli, sostenibbli, sostenibilità
  nl: duurzaamheid, duurzame ontwikkeling, verduurzaming
  pl: zrównoważony rozwój, zrównoważony
  pt: sustentabilidade, desenvolvimento sustentável, sustentável, sustentáveis
  ro: sustenabilitate, dezvoltare durabilă, durabil
  sk: udržateľnosť, udržateľný rozvoj, udržateľný
  sl: trajnost, trajnostni razvoj, trajnosten, trajnostni, vzdržnost
  sv: hållbarhet, hållbar utveckling, hållbar, hållbart, hållbarhetsarbete
  see: environmental protection, circular economy, development goals
  see en: sustainable living
  see ga: buanú, buanaithe
  see nl: groener

weather:
  bg: времето, метеорология, метеорологични данни, ?време, метеорологичен
  cs: počasí, meteorologie, meteorologický
  da: vejr, meteorologi, vejrdata
  de: Wetter, Meteorologie, Wetterdaten
  el: καιρός, μετεωρολογία, καιρικές συνθήκες, μετεωρολογικά δεδομένα
  en: weather, meteorology, weather data, current weather, weather today
  es: meteorología, tiempo meteorológico, datos meteorológicos, ?tiempo, meteo, qué tiempo hace
  et: ilm, ilmastikuandmed, meteoroloogia, ilmaandmed, ilmastik
  fi: sää, säätiedot, meteorologia, säähavainnot, ilmat, säätila
  fr: météo, météorologie, données météorologiques
  ga: aimsir, meitéareolaíocht, aimsire, meitéareolaíochta
  hr: meteorologija, vremenske prilike, ?vrijeme, vremenski podaci
  hu: időjárás, meteorológia, időjárási adatok, meteorológiai
  it: meteorologia, dati meteo, meteo, ?tempo, che tempo fa, condizioni meteo
  lt: orai, meteorologija, oro sąlygos, meteorologinis
  lv: laikapstākļi, meteoroloģija, laiks ārā, meteo
  mt: temp, meteoroloġija, meteo
  nl: ?weer, meteorologie, weergegevens, weersomstandigheden
  pl: pogoda, meteorologia
  pt: meteorologia, estado do tempo, dados meteorológicos, ?tempo, tempo hoje, meteo
  ro: meteorologie, vreme, date meteorologice, meteo, cum e vremea, vremea azi
  sk: počasie, meteorológia, meteorológií
  sl: meteorologija, vremenski podatki, ?vreme, vremenski
  sv: väder, meteorologi, väderdata, vädret, ?väderlek
  see: weather forecast, climate, temperature, weather service, environment agency, precipitation, weather station
  see bg: синоптик
  see cs: meteorolog
  see hr: meteorolog, meteorolozi
  see sl: meteorolog

weather service:
  bg: метеорологична служба, НИМХ
  cs: meteorologická služba, ČHMÚ
  da: vejrtjeneste, DMI
  de: Wetterdienst, DWD
  el: μετεωρολογική υπηρεσία, ΕΜΥ
  en: weather service, meteorological office
  es: servicio meteorológico, AEMET
  et: ilmateenistus
  fi: Ilmatieteen laitos
  fr: service météorologique, Météo-France
  ga: seirbhís mheitéareolaíochta, Met Éireann
  hr: meteorološka služba, DHMZ
  hu: meteorológiai szolgálat, OMSZ, HungaroMet
  it: servizio meteorologico
  lt: meteorologijos tarnyba
  lv: meteoroloģijas dienests, LVĢMC
  mt: uffiċċju meteoroloġiku
  nl: weerdienst, KNMI, KMI
  pl: służba meteorologiczna, IMGW
  pt: serviço meteorológico, IPMA
  ro: serviciul meteorologic, ANM
  sk: meteorologická služba, SHMÚ
  sl: meteorološka služba
  sv: vädertjänst, SMHI
  see: weather, weather forecast

weather forecast:
  bg: прогноза за времето, времето утре, прогноза времето
  cs: předpověď počasí, počasí na zítra, počasí na víkend
  da: vejrudsigt, vejrprognose, vejret i morgen
  de: Wettervorhersage, Wetterbericht, Wetterprognose, Wetter morgen
  el: πρόγνωση καιρού, δελτίο καιρού, πρόβλεψη καιρού, καιρός αύριο
  en: weather forecast, weather prediction, weather tomorrow, forecast weather, weather outlook
  es: previsión meteorológica, pronóstico del tiempo, el tiempo mañana, predicción meteorológica, previsión del tiempo, pronóstico meteorológico
  et: ilmaennustus, ilmaprognoos, ilmateade, homne ilm, ilmateated
  fi: sääennuste, säätiedotus, huomisen sää, säätiedotuksen
  fr: prévisions météo, prévision météorologique, bulletin météo, météo demain
  ga: réamhaisnéis na haimsire, réamhaisnéis aimsire, aimsir amárach, tuar na haimsire
  hr: vremenska prognoza, prognoza vremena, vrijeme sutra
  hu: időjárás-előrejelzés, holnapi időjárás, várható időjárás
  it: previsioni meteo, previsioni del tempo, meteo domani, bollettino meteo
  lt: orų prognozė, oras rytoj
  lv: laika prognoze, laikapstākļu prognoze, laika ziņas, laiks rīt
  mt: tbassir tat-temp, it-temp għada
  nl: weersverwachting, weersvoorspelling, weerbericht, weervoorspelling, weer morgen
  pl: prognoza pogody, pogoda na weekend
  pt: previsão do tempo, previsão meteorológica, tempo amanhã, previsões meteorológicas, boletim meteorológico
  ro: prognoză meteo, prognoza vremii, vremea mâine
  sk: predpoveď počasia, počasie na zajtra, počasie na víkend
  sl: vremenska napoved, vreme jutri, napoved vremena, vreme za vikend
  sv: väderprognos, väderleksrapport, väderprognoser, vädret imorgon, väderutsikter
  see: weather, weather warning
  broader: weather
  see da: vejrapp
  see de: Wetter-App
  see hu: időkép
  see nl: weerapp
  see sv: väderapp

weather warning:
  bg: предупреждение за опасно време, жълт код, оранжев код, предупреждения за времето
  cs: výstraha před počasím, meteorologická výstraha, výstrahy ČHMÚ
  da: vejrvarsel, varsel om farligt vejr, stormvarsel
  de: Unwetterwarnung, Wetterwarnung, Sturmwarnung
  el: έκτακτο δελτίο επιδείνωσης καιρού, προειδοποίηση καιρού, έκτακτο δελτίο
  en: weather warning, severe weather alert, storm warning, weather alert
  es: aviso meteorológico, alerta meteorológica, alerta naranja, alerta roja, alerta amarilla
  et: ilmahoiatus, tormihoiatus, ilmahoiatused, tormihoiatused
  fi: säävaroitus, myrskyvaroitus, varoitukset säästä, säävaroituksen, myrskyvaroituksen
  fr: vigilance météo, alerte météo, vigilance orange, alerte orages, alerte rouge
  ga: rabhadh aimsire, rabhadh stoirme, rabhaidh aimsire
  hr: meteorološko upozorenje, meteoalarm, upozorenja DHMZ, upozorenje na nevrijeme
  hu: időjárási riasztás, viharjelzés, viharriasztás, narancs riasztás
  it: allerta meteo, allerta rossa, allerta arancione, allerta gialla
  lt: įspėjimas apie orus, audros įspėjimas
  lv: laikapstākļu brīdinājums, vētras brīdinājums
  mt: twissija tat-temp, twissijiet tat-temp
  nl: weerwaarschuwing, weeralarm, code rood, code oranje
  pl: ostrzeżenie meteorologiczne, alert pogodowy, ostrzeżenia pogodowe, ostrzeżenia IMGW
  pt: aviso meteorológico, alerta meteorológico, alerta laranja, alerta vermelho, alerta amarelo
  ro: avertizare meteo, cod portocaliu, cod roșu, cod galben, avertizări meteo, alertă meteo
  sk: výstraha pred počasím, meteorologická výstraha, výstrahy SHMÚ
  sl: vremensko opozorilo, alarm za neurje
  sv: vädervarning, klass 3-varning, stormvarning
  see: weather forecast, storm, civil protection, extreme weather, avalanche warning
  broader: public warning
  see cs: výstraha
  see da: skybrudsvarsel
  see lt: pavojingi meteorologiniai reiškiniai
  see pl: alert RCB
  see sk: výstraha

weather station:
  bg: метеорологична станция, метеостанция
  cs: meteorologická stanice, meteostanice
  da: vejrstation
  de: Wetterstation, Klimastation
  el: μετεωρολογικός σταθμός
  en: weather station, meteorological station
  es: estación meteorológica, estación meteo
  et: ilmajaam
  fi: sääasema, havaintoasema
  fr: station météo, station météorologique
  ga: stáisiún aimsire
  hr: meteorološka postaja, meteo stanica
  hu: meteorológiai állomás, időjárás-állomás
  it: stazione meteorologica, stazione meteo
  lt: meteorologijos stotis, meteorologijos stočių
  lv: meteoroloģiskā stacija, meteostacija
  mt: stazzjon meteoroloġiku
  nl: weerstation
  pl: stacja meteorologiczna, stacja pogodowa
  pt: estação meteorológica, estações meteorológicas
  ro: stație meteo, stație meteorologică
  sk: meteorologická stanica, meteostanica
  sl: vremenska postaja, meteorološka postaja
  sv: väderstation
  see: weather, environmental monitoring

weather radar:
  bg: метеорологичен радар, радар за дъжд
  cs: meteorologický radar, srážkový radar, radar srážek, radar bouřek
  da: vejrradar, regnradar
  de: Wetterradar, Regenradar, Niederschlagsradar
  el: μετεωρολογικό ραντάρ, ραντάρ καιρού
  en: weather radar, rain radar
  es: radar meteorológico, radar de lluvia, radar meteo
  et: ilmaradar, sademeradar
  fi: säätutka, sadetutka
  fr: radar météo, radar de pluie
  ga: radar aimsire
  hr: meteorološki radar, radar oborina
  hu: időjárási radar, csapadékradar
  it: radar meteorologico, radar meteo, radar pioggia
  lt: meteorologinis radaras, orų radaras
  lv: laikapstākļu radars, nokrišņu radars
  mt: radar tat-temp
  nl: buienradar, neerslagradar, weerradar
  pl: radar pogodowy, radar opadów, radar burzowy
  pt: radar meteorológico, radar de chuva
  ro: radar meteorologic, radar meteo, radar ploaie
  sk: meteorologický radar, zrážkový radar, radar zrážok, búrkový radar
  sl: vremenski radar, radarska slika padavin, radar padavin
  sv: väderradar, regnradar
  see: weather, precipitation
  see pl: mapa burz

temperature:
  bg: температура, температура на въздуха
  cs: teplota, teplota vzduchu
  da: temperatur, lufttemperatur, varmegrader
  de: Temperatur, Lufttemperatur, Außentemperatur, Temperaturverlauf
  el: θερμοκρασία, θερμοκρασίες
  en: temperature, air temperature
  es: temperatura
  et: temperatuur, õhutemperatuur, soojakraad
  fi: lämpötila, ilman lämpötila
  fr: température
  ga: teocht, teochta
  hr: temperatura, temperatura zraka
  hu: hőmérséklet, léghőmérséklet, hőmérsékletek, hőfok, léghőmérsékletek
  it: temperatura
  lt: temperatūra, oro temperatūra
  lv: temperatūra, gaisa temperatūra
  mt: temperatura
  nl: temperatuur, luchttemperatuur
  pl: temperatura, temperatura powietrza
  pt: temperatura
  ro: temperatură
  sk: teplota, teplota vzduchu
  sl: temperatura, temperatura zraka
  sv: temperatur, lufttemperatur, utetemperatur
  see: weather, heatwave, air temperature, thermometer, cold weather
  see bg: градуси
  see cs: stupně
  see da: grader
  see de: Grad Celsius
  see el: ζέστη, βαθμοί Κελσίου
  see fi: asteet
  see hr: stupnjevi
  see hu: celsius
  see lt: karštis, laipsniai, karščio
  see lv: karstums, grādi
  see mt: sħana
  see nl: graden Celsius
  see sk: stupne
  see sl: stopinje
  see sv: grader

precipitation:
  bg: валежи, дъжд, дъждовен, дъждовни
  cs: srážky, déšť, déšť a srážky, pršet
  da: nedbør, regn, regnmængde, regnvejr
  de: Niederschlag, Regen, Regenmenge, regnen, Niederschlagsmenge
  el: βροχόπτωση, υετός, βροχή
  en: precipitation, rain, rainfall, rainy
  es: precipitación, precipitaciones, lluvia, llover, pluviometría, lluvia acumulada, chubascos
  et: sademed, vihm, vihmasadu, sadu
  fi: sademäärä, sade, sadanta, sataa, vesisade, sateet, vesisateen
  fr: précipitations, pluie, pluviométrie, averses
  ga: frasaíocht, báisteach, fearthainn, fliuchras, frasaíochta, fliuchrais
  hr: oborine, padaline, kiša, količina oborina
  hu: csapadék, eső, csapadékmennyiség, esőzés
  it: precipitazioni, pioggia, piovosità, pluviometria, pioggia caduta, piogge, pluviometrico
  lt: krituliai, lietus, lyti
  lv: nokrišņi, lietus
  mt: preċipitazzjoni, xita
  nl: neerslag, regen, regenval, regenen, buien
  pl: opady, deszcz, opady deszczu, suma opadów
  pt: precipitação, chuva, pluviosidade, chover, aguaceiros
  ro: precipitații, ploaie, ploi, plouă, averse
  sk: zrážky, dážď, pršať, prší
  sl: padavine, dež, deževje, dežja, deževno
  sv: nederbörd, regn, regnmängd
  see: weather, flood, drought, heavy rain, weather radar, stormwater
  broader: weather
  see nl: neerslagtekort

snow:
  bg: сняг, снежна покривка, снеговалеж, снегове
  cs: sníh, sněhová pokrývka, sněžení, sněhu, sníh na horách, sněhových pokrývek
  da: sne, snefald, snevejr
  de: Schnee, Schneedecke, Schneefall, schneien
  el: χιόνι, χιονόπτωση
  en: snow, snow cover, snowfall
  es: nieve, nevada
  et: lumi, lumikate, lumesadu
  fi: lumi, lumisade, lumitilanne, lumen
  fr: neige, enneigement, chute de neige
  ga: sneachta
  hr: snijeg, snježni pokrivač, snijega, padanje snijega
  hu: hó, havazás, havas, hóhelyzet, hóhelyzetek
  it: neve, innevamento, nevicata, neve fresca
  lt: sniegas, sniego danga, snigti
  lv: sniegs, sniega sega
  mt: borra
  nl: sneeuw, sneeuwval
  pl: śnieg, pokrywa śnieżna, opady śniegu
  pt: neve, queda de neve, nevão
  ro: zăpadă, strat de zăpadă, ninsoare, ninsori, ninge, zăpezi
  sk: sneh, snehová pokrývka, sneženie, snehových pokrývok
  sl: sneg, snežna odeja, sneženje
  sv: snö, snöfall, snöa
  see: weather, avalanche, snow depth, frost, glacier
  broader: precipitation
  see mt: silġ

wind:
  bg: вятър, ветрове
  cs: vítr, větru
  da: vind, blæst
  de: Wind
  el: άνεμος
  en: wind
  es: viento
  et: tuul, tuuled
  fi: tuuli, tuulet, tuulinen, tuulisen
  fr: vent, vents
  ga: gaoth, gaotha, gaoithe
  hr: vjetar, vjetra
  hu: szél, szeles
  it: vento
  lt: vėjas
  lv: vējš
  mt: riħ, irjieħ, rjieħ
  nl: wind
  pl: wiatr
  pt: vento
  ro: vânt, vânturi
  sk: vietor, vetra
  sl: veter, vetra
  sv: vind, blåst, blåsigt
  see: wind speed, wind direction, storm, wind power, weather, wind gust
  broader: weather
  see el: μποφόρ
  see hr: bura, jugo
  see pt: ventania
  see sl: burja

storm:
  bg: буря
  cs: vichřice, bouře, vichr
  da: storm, uvejr
  de: Sturm, Unwetter
  el: καταιγίδα, κακοκαιρία
  en: storm, gale
  es: tormenta, borrasca, tempestad, vendaval
  et: torm
  fi: myrsky, rajuilma
  fr: tempête
  ga: stoirm, stoirmeacha
  hr: oluja, nevrijeme, olujni
  hu: vihar
  it: tempesta, burrasca
  lt: audra
  lv: vētra
  mt: maltempata, tempesta
  nl: storm, noodweer
  pl: burza, wichura
  pt: tempestade, temporal
  ro: furtună, vijelie
  sk: víchrica, víchor
  sl: neurje, vihar
  sv: storm, oväder
  see: weather warning, thunderstorm, hail, hurricane, wind, disaster, lightning strike, tornado
  broader: weather
  see bg: гръм
  see da: torden
  see en: thunder
  see es: DANA, relámpago, trueno
  see fr: cyclone
  see ga: spéirling
  see hr: grom
  see lt: viesulas
  see lv: viesulis, pērkons
  see mt: silġ tax-xita, riefnu
  see nl: wervelwind
  see sl: grom

fog:
  bg: мъгла
  cs: mlha
  da: tåge
  de: Nebel
  el: ομίχλη
  en: fog, mist
  es: niebla, neblina, bruma
  et: udu
  fi: sumu
  fr: brouillard, brume
  ga: ceo
  hr: magla
  hu: köd
  it: nebbia, foschia
  lt: rūkas
  lv: migla
  mt: ċpar
  nl: mist
  pl: mgła, mgieł
  pt: nevoeiro, neblina, bruma
  ro: ceață, cețuri
  sk: hmla
  sl: megla, megel
  sv: dimma
  see: weather, meteorological visibility
  see nl: zicht in mist
  broader: weather

meteorological visibility:
  bg: видимост
  cs: dohlednost
  da: sigtbarhed
  de: Sichtweite
  el: ορατότητα
  en: ?visibility, meteorological visibility
  es: visibilidad meteorológica
  et: nähtavus
  fi: näkyvyys, näkyvyyden
  fr: visibilité météorologique
  ga: ?léargas
  hr: vidljivost
  hu: látótávolság
  it: visibilità atmosferica
  lt: matomumas
  lv: redzamība
  mt: viżibbiltà
  nl: meteorologisch zicht
  pl: widzialność, ?widoczność
  pt: visibilidade meteorológica
  ro: vizibilitate meteorologică
  sk: dohľadnosť
  sl: vidnost
  sv: siktförhållanden
  see: fog, weather

cloud cover:
  bg: облачност, ?облак
  cs: oblačnost, ?mrak
  da: skydække, skyer
  de: Bewölkung, Wolken
  el: νέφωση, ?σύννεφα
  en: cloud cover, cloudiness, ?cloud
  es: nubosidad, nubes, nublado
  et: pilvisus, pilved
  fi: pilvisyys, ?pilvi, pilvisyyden
  fr: nébulosité, couverture nuageuse, nuages
  ga: scamaill, clúdach scamall
  hr: naoblaka, ?oblak
  hu: felhőzet, felhőborítottság, ?felhő, felhőzetek
  it: nuvolosità, copertura nuvolosa, nuvole, nubi
  lt: debesuotumas, ?debesys
  lv: mākoņainība, ?mākonis
  mt: ?sħab, kopertura tas-sħab
  nl: bewolking, wolken
  pl: zachmurzenie, chmury
  pt: nebulosidade, nuvens
  ro: nebulozitate, nori
  sk: oblačnosť, ?oblak
  sl: oblačnost, ?oblak
  sv: molnighet, molntäcke, ?moln
  see: weather, solar radiation
  broader: weather

humidity:
  bg: влажност на въздуха, влажност, влага
  cs: vlhkost vzduchu, vlhkost
  da: luftfugtighed
  de: Luftfeuchtigkeit
  el: υγρασία
  en: humidity
  es: humedad del aire, humedad relativa, humedad
  et: õhuniiskus
  fi: ilmankosteus, ilmankosteuden
  fr: humidité de l'air, humidité
  ga: bogthaise
  hr: vlažnost zraka, vlaga, vlažnost
  hu: páratartalom, páratartalmi
  it: umidità
  lt: oro drėgmė
  lv: gaisa mitrums
  mt: umdità
  nl: luchtvochtigheid
  pl: wilgotność powietrza, wilgotność
  pt: humidade do ar
  ro: umiditate
  sk: vlhkosť vzduchu, vlhkosť
  sl: vlažnost zraka, vlaga, vlažnost
  sv: luftfuktighet
  see: weather, temperature, air pressure
  see bg: налягане
  see cs: tlak
  see es: barómetro
  see fr: baromètre
  see hr: tlak
  see sk: tlak
  see sl: tlak

solar radiation:
  bg: слънчева радиация
  cs: sluneční záření
  da: solstråling
  de: Sonnenstrahlung, Globalstrahlung
  el: ηλιακή ακτινοβολία
  en: solar radiation, irradiance, sunlight
  es: radiación solar, irradiancia
  et: päikesekiirgus
  fi: auringonsäteily
  fr: rayonnement solaire
  ga: radaíocht ghréine, solas na gréine
  hr: sunčevo zračenje
  hu: napsugárzás
  it: radiazione solare, irraggiamento
  lt: saulės spinduliuotė
  lv: saules radiācija, saules starojums
  mt: radjazzjoni solari
  nl: zonnestraling
  pl: promieniowanie słoneczne, nasłonecznienie
  pt: radiação solar
  ro: radiație solară, iradianță
  sk: slnečné žiarenie
  sl: sončno sevanje, sončno obsevanje
  sv: solinstrålning, solstrålning
  see: weather, solar power, sunshine duration, ultraviolet, UV index, sun, sunrise
  see bg: слънчев
  see sk: slnečný
  see sl: sončno
  see sv: solsken

UV index:
  bg: UV индекс
  cs: UV index
  da: UV-indeks
  de: UV-Index
  el: δείκτης UV
  en: UV index
  es: índice UV
  et: UV-indeks
  fi: UV-indeksi
  fr: indice UV
  ga: innéacs UV
  hr: UV indeks
  hu: UV-index
  it: indice UV
  lt: UV indeksas
  lv: UV indekss
  mt: indiċi UV
  nl: uv-index, zonkracht
  pl: indeks UV
  pt: índice UV
  ro: indice UV
  sk: UV index
  sl: UV-indeks
  sv: UV-index
  see: solar radiation, ultraviolet, sunshine duration, sun

frost:
  bg: слана, мраз
  cs: mráz, mrazík
  da: frost, frostgrader
  de: Frost, Bodenfrost
  el: παγετός, παγωνιά
  en: frost, ?freezing
  es: helada, escarcha
  et: öökülm
  fi: halla, pakkanen, pakkaset
  fr: gel, gelée, gel tardif
  ga: sioc
  hr: mraz
  hu: fagy
  it: gelo, gelata, brina
  lt: šalna
  lv: sals, salna
  mt: ġlata
  nl: vorst, nachtvorst, vriezen
  pl: mróz, przymrozek, przymrozki
  pt: geada
  ro: îngheț, brumă, ?ger, înghețuri
  sk: mráz, mrazík
  sl: pozeba, zmrzal, mraz, slana
  sv: frost, frysa, minusgrader
  see: weather, snow, black ice, frost day, freezing rain, cold weather
  broader: weather
  see bg: заледен път
  see cs: námraza
  see da: islag
  see el: ολισθηρότητα
  see en: icy
  see fi: jäätyminen, liukkaat kelit, liukkauksen
  see hu: jegesedés
  see nl: ijzelgevaar
  see pt: frio extremo
  see sk: námraza
  see sl: žled

heatwave:
  bg: гореща вълна, горещина, жега
  cs: vlna veder, horko, vedro, horek, veder
  da: hedebølge, varmebølge, hede
  de: Hitzewelle, Hitze
  el: καύσωνας
  en: heatwave, extreme heat, heat wave, hot weather
  es: ola de calor, olas de calor, calor extremo
  et: kuumalaine
  fi: helleaalto, helle, helteet, kuumuus, helleaallon, kuumuuden
  fr: canicule, vague de chaleur, fortes chaleurs
  ga: tonn teasa
  hr: toplinski val, vrućina
  hu: hőhullám, hőség, kánikula, forróság, hőhullámok
  it: ondata di calore, caldo estremo
  lt: karščio banga
  lv: karstuma vilnis
  mt: mewġa tas-sħana
  nl: hittegolf, hitte
  pl: fala upałów, upał, gorąco
  pt: onda de calor, ondas de calor, calor extremo, vaga de calor
  ro: val de căldură, caniculă, valuri de căldură, arșiță
  sk: vlna horúčav, horúčavy
  sl: vročinski val, vročina, vročinski valovi
  sv: värmebölja, hetta
  see: temperature, urban heat island, drought, hot day, heatstroke, heat action plan
  broader: extreme weather
  see de: heiß, Hitzeschutz
  see hu: hőségriadó, hőségriasztás
  see it: bollino rosso caldo
  see sk: teplo vonku
  see sv: värmevarning

urban heat island:
  bg: градски топлинен остров
  cs: městský tepelný ostrov, tepelný ostrov
  da: varmeø, urban heat island
  de: Hitzeinsel, Wärmeinsel, Hitzeinseln
  el: αστική θερμική νησίδα, θερμική νησίδα
  en: urban heat island
  es: isla de calor urbana, isla de calor
  et: linna soojussaar
  fi: lämpösaareke
  fr: îlot de chaleur urbain, îlots de chaleur
  ga: oileán teasa uirbeach
  hr: gradski toplinski otok
  hu: városi hősziget
  it: isola di calore, isola di calore urbana
  lt: miesto šilumos sala
  lv: pilsētas siltumsala
  mt: gżira tas-sħana urbana
  nl: hitte-eiland, stedelijk hitte-eiland
  pl: miejska wyspa ciepła, wyspy ciepła
  pt: ilha de calor urbana, ilhas de calor, ilha de calor
  ro: insulă de căldură urbană, insule de căldură
  sk: mestský tepelný ostrov
  sl: mestni toplotni otok
  sv: urban värmeö, värmeö
  see: heatwave, urban climate, heat stress, cooling spot, climate adaptation, heat map
  broader: urban climate
  see de: Klimakarte

urban climate:
  bg: градски климат
  cs: městské klima
  da: byklima
  de: Stadtklima
  el: αστικό κλίμα
  en: urban climate
  es: clima urbano
  et: linnakliima
  fi: kaupunki-ilmasto
  fr: climat urbain
  ga: aeráid uirbeach
  hr: urbana klima
  hu: városklíma
  it: clima urbano
  lt: miesto klimatas
  lv: pilsētas klimats
  mt: klima urbana
  nl: stadsklimaat
  pl: klimat miasta
  pt: clima urbano
  ro: climat urban
  sk: mestská klíma
  sl: mestno podnebje
  sv: stadsklimat
  see: urban heat island, climate, cold air corridor
  broader: climate

heat stress:
  bg: топлинен стрес
  cs: tepelný stres
  da: varmestress
  de: Hitzestress, Hitzebelastung
  el: θερμική καταπόνηση
  en: heat stress
  es: estrés térmico
  et: kuumastress
  fi: lämpökuormitus
  fr: stress thermique
  ga: strus teasa
  hr: toplinski stres
  hu: hőstressz
  it: stress da calore
  lt: šiluminis stresas
  lv: karstuma stress
  mt: stress mis-sħana
  nl: hittestress
  pl: stres cieplny
  pt: stress térmico
  ro: stres termic
  sk: tepelný stres
  sl: toplotna obremenitev
  sv: värmestress
  see: urban heat island, heatwave, heat map

drought:
  bg: суша, засушаване
  cs: sucho, sucha
  da: tørke
  de: Dürre, Trockenheit
  el: ξηρασία, ανομβρία
  en: drought
  es: sequía
  et: põud
  fi: kuivuus, kuivuudet, kuiva kausi
  fr: sécheresse
  ga: triomach
  hr: suša
  hu: aszály, szárazság, aszályos
  it: siccità
  lt: sausra
  lv: sausums
  mt: nixfa
  nl: droogte
  pl: susza
  pt: seca
  ro: secetă
  sk: sucho
  sl: suša
  sv: torka
  see: precipitation, water scarcity, low water, water consumption
  see cs: vyschnutí
  see da: tørt, vandingsforbud
  see en: hosepipe ban
  see es: restricciones de agua
  see fr: restrictions d'eau
  see hu: száraz
  see sv: torrt, bevattningsförbud
  broader: natural disaster

water scarcity:
  bg: недостиг на вода, безводие
  cs: nedostatek vody
  da: vandmangel
  de: Wassermangel, Wasserknappheit
  el: λειψυδρία, έλλειψη νερού
  en: water scarcity, water shortage
  es: escasez de agua, falta de agua
  et: veepuudus
  fi: vesipula
  fr: pénurie d'eau, manque d'eau
  ga: ganntanas uisce
  hr: nestašica vode
  hu: vízhiány
  it: carenza idrica, crisi idrica, mancanza d'acqua
  lt: vandens trūkumas
  lv: ūdens trūkums
  mt: skarsezza tal-ilma
  nl: watertekort
  pl: niedobór wody, brak wody
  pt: escassez de água, falta de água
  ro: deficit de apă, lipsa apei
  sk: nedostatok vody
  sl: pomanjkanje vode
  sv: vattenbrist
  see: drought, water supply

flood:
  bg: наводнение, наводнения, потоп
  cs: povodeň, záplava, povodně, velká voda
  da: oversvømmelse, højvande
  de: Hochwasser, Überschwemmung, Flut, Überflutung
  el: πλημμύρα
  en: flood, flooding
  es: inundación, riada, crecida, inundaciones, desbordamiento
  et: üleujutus, üleujutused, uputus
  fi: tulva
  fr: inondation, crue
  ga: tuile, tuilte
  hr: poplava
  hu: árvíz, belvíz, elöntés
  it: alluvione, inondazione, esondazione, allagamento, piena fiume
  lt: potvynis, užliejimas
  lv: plūdi, applūšana
  mt: għargħar
  nl: overstroming, hoogwater, wateroverlast
  pl: powódź, podtopienie, zalanie, powodzie, powodziowy
  pt: inundação, cheias, ?cheia, inundações, enchente, alagamento
  ro: inundație, viitură, inundații
  sk: povodeň, záplava, povodne
  sl: poplava
  sv: översvämning, högt vatten
  see: flood risk, floodplain, flood protection, water level, disaster, precipitation, river, flood mapping
  see da: vand i kælderen
  see es: gota fría
  see fr: PPRI
  see nl: waterschade
  broader: natural disaster

flood mapping:
  bg: карта на наводненията
  cs: povodňová mapa
  da: oversvømmelseskort
  de: Hochwasserkarte
  el: χάρτης πλημμυρών
  en: flood map
  es: mapa de inundaciones
  et: üleujutuskaart
  fi: tulvakartta
  fr: carte des inondations
  ga: léarscáil tuilte
  hr: karta poplava
  hu: árvíztérkép
  it: mappa delle alluvioni
  lt: potvynių žemėlapis
  lv: plūdu karte
  mt: mappa tal-għargħar
  nl: overstromingskaart
  pl: mapa powodziowa
  pt: mapa de inundações
  ro: hartă de inundații
  sk: povodňová mapa
  sl: poplavna karta
  sv: översvämningskarta
  see: flood, flood risk, hazard map, flood protection, floodplain
  broader: flood

wildfire:
  bg: горски пожар
  cs: lesní požár
  da: skovbrand, naturbrand, markbrand
  de: Waldbrand, Flächenbrand, Waldbrände
  el: δασική πυρκαγιά, δασικές πυρκαγιές, πυρκαγιές δασών
  en: wildfire, forest fire, bushfire
  es: incendio forestal, fuego forestal
  et: metsatulekahju, kulupõleng, metsapõleng
  fi: metsäpalo, maastopalo
  fr: feu de forêt, incendie de forêt, feux de forêt
  ga: falscaoil, tine foraoise, tine sléibhe, dóiteán foraoise
  hr: šumski požar, požari na otvorenom
  hu: erdőtűz, bozóttűz
  it: incendio boschivo, incendi boschivi
  lt: miško gaisras, gaisrai miške
  lv: meža ugunsgrēks
  mt: nirien fil-foresti, nar fil-foresta
  nl: bosbrand, natuurbrand, heidebrand
  pl: pożar lasu
  pt: incêndio florestal, incêndio rural, incêndios florestais, incêndios rurais, fogo florestal
  ro: incendiu de pădure, incendiu de vegetație, incendii de pădure, incendii de vegetație, incendiu forestier
  sk: lesný požiar
  sl: gozdni požar, požar v naravi
  sv: skogsbrand, gräsbrand
  see: disaster, fire brigade, forest, fire danger
  see da: afbrændingsforbud
  see fi: metsäpalovaroitus, ruohikkopalovaroitus, metsäpalovaroituksen, ruohikkopalovaroituksen
  see fr: débroussaillement
  see hu: tűzgyújtási tilalom, tűzgyújtás
  see lv: kūlas dedzināšana
  see mt: nirien
  see pt: queimadas
  see sv: eldningsförbud
  broader: natural disaster

earthquake:
  bg: земетресение, земетресения, трус
  cs: zemětřesení, otřesy
  da: jordskælv, rystelser, jordrystelse
  de: Erdbeben, Erdstoß, seismisch
  el: σεισμός, σεισμικός
  en: earthquake, seismic activity, seismic, tremor
  es: terremoto, seísmo, sísmico, temblor
  et: maavärin
  fi: maanjäristys, maanjäristykset, järistys, järistyksen
  fr: séisme, tremblement de terre, sismique
  ga: crith talún
  hr: potres
  hu: földrengés, rengés
  it: terremoto, sisma, sismico, scossa
  lt: žemės drebėjimas
  lv: zemestrīce
  mt: terremot
  nl: aardbeving, aardschok, seismisch
  pl: trzęsienie ziemi, wstrząs, sejsmiczny
  pt: sismo, terramoto, tremor de terra, terremoto, sísmico
  ro: cutremur, seism, seismic
  sk: zemetrasenie, otrasy
  sl: potres
  sv: jordbävning, jordskalv, skalv
  see: disaster, volcano, seismology, seismic zone, epicentre
  broader: natural disaster
  see cs: zemětřesení v Česku
  see it: INGV
  see ro: INFP
  see sl: potresna varnost

seismology:
  bg: сеизмология
  cs: seismologie
  da: seismologi
  de: Seismologie
  el: σεισμολογία
  en: seismology
  es: sismología
  et: seismoloogia
  fi: seismologia
  fr: sismologie
  ga: seismeolaíocht, seismeolaíochta
  hr: seizmologija, seizmološki
  hu: szeizmológia, szeizmológiai
  it: sismologia
  lt: seismologija
  lv: seismoloģija
  mt: sismoloġija
  nl: seismologie
  pl: sejsmologia
  pt: sismologia
  ro: seismologie
  sk: seizmológia, seizmológií
  sl: seizmologija
  sv: seismologi
  see: earthquake, seismometer

volcano:
  bg: вулкан
  cs: sopka, vulkán, sopek
  da: vulkan
  de: Vulkan
  el: ηφαίστειο
  en: volcano, volcanic
  es: volcán, volcanes
  et: vulkaan
  fi: tulivuori
  fr: volcan
  ga: bolcán, bolcáin
  hr: vulkan
  hu: vulkán, tűzhányó, vulkánok
  it: vulcano, vulcani
  lt: ugnikalnis, vulkanas
  lv: vulkāns
  mt: vulkan
  nl: vulkaan
  pl: wulkan
  pt: vulcão, vulcões, vulcânico
  ro: vulcan
  sk: sopka, vulkán, sopiek
  sl: vulkan, ognjenik
  sv: vulkan
  see: earthquake, volcanic eruption, lava, disaster
  see it: Etna

landslide:
  bg: свлачище, свлачища
  cs: sesuv půdy, sesuv
  da: jordskred, skred
  de: Erdrutsch, Hangrutsch, Erdrutsche, Rutschung
  el: κατολίσθηση
  en: landslide
  es: deslizamiento de tierra, corrimiento de tierras, deslizamientos, movimientos de ladera
  et: maalihe
  fi: maanvyöry, maanvyörymä
  fr: glissement de terrain
  ga: sciorradh talún
  hr: klizište
  hu: földcsuszamlás
  it: frana, smottamento, rischio frane, frane, franoso, fenomeni franosi
  lt: nuošliauža
  lv: zemes nogruvums, noslīdenis
  mt: żerżiq tal-art
  nl: aardverschuiving, grondverschuiving, aardverschuivingen
  pl: osuwisko, osuwiska
  pt: deslizamento de terras, derrocada, deslizamentos, aluimento de terras, desabamento
  ro: alunecare de teren, alunecări de teren, surpare
  sk: zosuv pôdy, zosuv
  sl: zemeljski plaz, usad, plazovi zemlje
  sv: jordskred, ?ras, ?skred, lerskred, ras och skred
  see: disaster, avalanche, rockfall, debris flow
  broader: natural disaster
  see de: Bergsturz
  see it: dissesto idrogeologico, vincolo idrogeologico, assetto idrogeologico, IFFI

avalanche:
  bg: лавина
  cs: lavina
  da: lavine
  de: Lawine
  el: χιονοστιβάδα
  en: avalanche
  es: alud, avalancha
  et: laviin
  fi: lumivyöry
  fr: avalanche
  ga: maidhm shneachta
  hr: lavina, snježna lavina
  hu: lavina, lavinák
  it: valanga
  lt: sniego lavina, griūtis, griūčių
  lv: lavīna, sniega lavīna
  mt: valanga
  nl: lawine
  pl: lawina
  pt: avalanche
  ro: avalanșă, avalanșe
  sk: lavína
  sl: snežni plaz, plazovi, lavina, snežni plazovi
  sv: lavin, snölavin
  see: snow, disaster, avalanche warning, landslide
  broader: natural disaster

avalanche warning:
  bg: лавинна опасност
  cs: lavinové nebezpečí
  da: lavinefare
  de: Lawinenwarnung, Lawinenlagebericht, Lawinengefahr
  el: κίνδυνος χιονοστιβάδας
  en: avalanche warning, avalanche bulletin, avalanche risk
  es: peligro de aludes
  et: laviinioht
  fi: lumivyöryvaara
  fr: bulletin avalanche, risque d'avalanche
  ga: baol maidhme sneachta
  hr: opasnost od lavina
  hu: lavinaveszély
  it: bollettino valanghe, rischio valanghe
  lt: lavinų pavojus
  lv: lavīnu bīstamība
  mt: periklu ta' valanga
  nl: lawinegevaar
  pl: zagrożenie lawinowe
  pt: risco de avalanche
  ro: risc de avalanșă
  sk: lavínové nebezpečenstvo
  sl: nevarnost snežnih plazov
  sv: lavinprognos, lavinfara
  see: avalanche, weather warning
  broader: public warning

air quality:
  bg: качество на въздуха, чистота на въздуха, чист въздух
  cs: kvalita ovzduší, stav ovzduší, čistota ovzduší
  da: luftkvalitet, ren luft, luftmåling
  de: Luftqualität, Luftgüte, saubere Luft, AQI, Luftwerte, Luftmesswerte
  el: ποιότητα του αέρα, ποιότητα ατμόσφαιρας
  en: air quality, air quality index, clean air, air quality today
  es: calidad del aire, aire limpio, índice de calidad del aire
  et: õhukvaliteet, õhu kvaliteet, õhuseire, õhukvaliteedi
  fi: ilmanlaatu, puhdas ilma, ilmanlaadun
  fr: qualité de l'air, indice ATMO
  ga: cáilíocht an aeir
  hr: kvaliteta zraka, čistoća zraka
  hu: levegőminőség, tiszta levegő
  it: qualità dell'aria, aria pulita, indice qualità aria
  lt: oro kokybė
  lv: gaisa kvalitāte, gaisa monitorings
  mt: kwalità tal-arja
  nl: luchtkwaliteit, schone lucht, luchtmeting, luchtkwaliteitsindex
  pl: jakość powietrza, stan powietrza, jakość powietrza dziś
  pt: qualidade do ar, ar limpo
  ro: calitatea aerului, aer curat
  sk: kvalita ovzdušia, čistota ovzdušia
  sl: kakovost zraka, čist zrak
  sv: luftkvalitet, ren luft, luftmätning
  see: particulate matter, air monitoring station, nitrogen dioxide, pollution, smog, exhaust gas, air pollution
  see de: Feinstaubalarm
  see fi: hengitysilma
  see it: superamento PM10

air pollution:
  bg: замърсяване на въздуха, мръсен въздух, замърсен въздух
  cs: znečištění ovzduší, znečištění vzduchu
  da: luftforurening, beskidt luft
  de: Luftverschmutzung, Luftschadstoffe, schmutzige Luft
  el: ατμοσφαιρική ρύπανση, ρύπανση του αέρα, ατμοσφαιρικοί ρύποι
  en: air pollution, air pollutants
  es: contaminación atmosférica, contaminación del aire, polución, contaminación aérea, polución del aire
  et: õhusaaste, õhureostus, saastatud õhk, saastatud õhu
  fi: ilmansaasteet, ilman epäpuhtaudet, saastunut ilma
  fr: pollution de l'air, pollution atmosphérique, polluants atmosphériques, pic de pollution
  ga: truailliú aeir
  hr: onečišćenje zraka, zagađenje zraka
  hu: légszennyezettség, légszennyezés, szennyezett levegő
  it: inquinamento atmosferico, inquinamento dell'aria
  lt: oro tarša, oro užterštumas
  lv: gaisa piesārņojums, piesārņots gaiss
  mt: tniġġis tal-arja
  nl: luchtverontreiniging, luchtvervuiling, vuile lucht
  pl: zanieczyszczenie powietrza, zanieczyszczone powietrze
  pt: poluição atmosférica, poluição do ar, ar poluído
  ro: poluarea aerului, poluare atmosferică, aer poluat
  sk: znečistenie ovzdušia
  sl: onesnaženost zraka, onesnaženje zraka, onesnažen zrak
  sv: luftförorening, luftföroreningar, smutsig luft
  see: air quality, particulate matter, nitrogen dioxide, pollution, smog, exhaust gas, air monitoring station
  broader: air quality

smog:
  bg: смог
  cs: smog
  da: smog
  de: Smog
  el: αιθαλομίχλη
  en: smog
  es: esmog
  et: sudu
  fi: savusumu
  fr: smog
  ga: toitcheo
  hr: smog
  hu: szmog
  it: smog, smog città
  lt: smogas
  lv: smogs
  mt: smog
  nl: smog
  pl: smog
  pt: smog
  ro: smog
  sk: smog
  sl: smog
  sv: smog
  see: air quality, particulate matter, exhaust gas
  broader: air quality

particulate matter:
  bg: фини прахови частици, ФПЧ, PM10
  cs: prachové částice, polétavý prach, PM10
  da: partikelforurening, fine partikler, partikler, PM10
  de: Feinstaub, PM10, Feinstaubwerte, Feinstaubbelastung
  el: αιωρούμενα σωματίδια, μικροσωματίδια, PM10
  en: particulate matter, fine dust, PM10
  es: partículas en suspensión, PM10, partículas finas
  et: peenosakesed, peentolm, PM10
  fi: pienhiukkaset, hengitettävät hiukkaset, hiukkaset
  fr: particules fines, PM10, poussières fines
  ga: cáithníní mínchuir, ábhar cáithníneach, PM10
  hr: lebdeće čestice, PM10, čestice
  hu: szálló por, PM10
  it: polveri sottili, particolato, PM10, PM 10, polveri fini
  lt: kietosios dalelės, smulkiosios dalelės, KD10, PM10
  lv: cietās daļiņas, smalkās daļiņas, PM10
  mt: partikuli fini, materja partikolata, PM10
  nl: fijnstof, PM10, fijn stof
  pl: pył zawieszony, PM10, pył PM10, pyły
  pt: partículas em suspensão, partículas finas, PM10, poeiras finas
  ro: particule în suspensie, pulberi în suspensie, PM10, particule fine, praf în aer
  sk: prachové častice, polietavý prach, PM10
  sl: trdni delci, prašni delci, PM10, delci
  sv: partiklar i luft, luftburna partiklar, PM10, partikelhalt
  see: air quality, PM2.5, dust, smog
  broader: air quality
  see cs: polétavý
  see es: PM2, 5
  see fi: katupöly

PM2.5:
  bg: PM2.5
  cs: PM2.5
  da: PM2.5
  de: PM2.5
  el: PM2.5, μικροσωματίδια PM2.5
  en: PM2.5
  es: PM2.5
  et: PM2.5
  fi: PM2.5
  fr: PM2.5
  ga: PM2.5
  hr: PM2.5
  hu: PM2.5
  it: PM2.5
  lt: PM2.5, KD2.5
  lv: PM2.5
  mt: PM2.5
  nl: PM2.5
  pl: PM2.5
  pt: PM2.5
  ro: PM2.5
  sk: PM2.5
  sl: PM2.5
  sv: PM2.5
  see: particulate matter, air quality, dust
  broader: particulate matter

nitrogen dioxide:
  bg: азотен диоксид, NO2
  cs: oxid dusičitý, NO2
  da: kvælstofdioxid, NO2
  de: Stickstoffdioxid, NO2
  el: διοξείδιο του αζώτου, NO2
  en: nitrogen dioxide, NO2
  es: dióxido de nitrógeno, NO2
  et: lämmastikdioksiid, NO2
  fi: typpidioksidi, NO2
  fr: dioxyde d'azote, NO2
  ga: dé-ocsaíd nítrigine, NO2
  hr: dušikov dioksid, NO2
  hu: nitrogén-dioxid, NO2
  it: biossido di azoto, NO2
  lt: azoto dioksidas, NO2
  lv: slāpekļa dioksīds, NO2
  mt: dijossidu tan-nitroġenu, NO2
  nl: stikstofdioxide, NO2
  pl: dwutlenek azotu, NO2
  pt: dióxido de azoto, NO2
  ro: dioxid de azot, NO2
  sk: oxid dusičitý, NO2
  sl: dušikov dioksid, NO2
  sv: kvävedioxid, NO2
  see: air quality, nitrogen oxides
  broader: air quality

nitrogen oxides:
  bg: азотни оксиди
  cs: oxidy dusíku
  da: kvælstofoxider
  de: Stickoxide, NOx
  el: οξείδια του αζώτου
  en: nitrogen oxides, NOx
  es: óxidos de nitrógeno
  et: lämmastikoksiidid
  fi: typen oksidit
  fr: oxydes d'azote
  ga: ocsaídí nítrigine
  hr: dušikovi oksidi
  hu: nitrogén-oxidok
  it: ossidi di azoto
  lt: azoto oksidai
  lv: slāpekļa oksīdi
  mt: ossidi tan-nitroġenu
  nl: stikstofoxiden
  pl: tlenki azotu
  pt: óxidos de azoto
  ro: oxizi de azot
  sk: oxidy dusíka
  sl: dušikovi oksidi
  sv: kväveoxider
  see: nitrogen dioxide, air quality
  broader: air quality

ozone:
  bg: озон
  cs: ozon, přízemní ozon
  da: ozon
  de: Ozon, bodennahes Ozon, Ozonwerte
  el: όζον
  en: ozone, ground-level ozone
  es: ozono
  et: osoon
  fi: otsoni
  fr: ozone
  ga: ózón
  hr: ozon, prizemni ozon
  hu: ózon
  it: ozono
  lt: ozonas
  lv: ozons
  mt: ożonu
  nl: ozon
  pl: ozon
  pt: ozono
  ro: ozon
  sk: ozón
  sl: ozon
  sv: ozon, marknära ozon
  see: air quality, ozone layer
  broader: air quality

ozone layer:
  bg: озонов слой
  cs: ozonová vrstva
  da: ozonlaget
  de: Ozonschicht
  el: στιβάδα του όζοντος
  en: ozone layer
  es: capa de ozono
  et: osoonikiht
  fi: otsonikerros, otsonikerroksen
  fr: couche d'ozone
  ga: ciseal ózóin
  hr: ozonski omotač
  hu: ózonréteg
  it: strato di ozono
  lt: ozono sluoksnis
  lv: ozona slānis
  mt: saff tal-ożonu
  nl: ozonlaag
  pl: warstwa ozonowa
  pt: camada de ozono
  ro: strat de ozon
  sk: ozónová vrstva
  sl: ozonski plašč
  sv: ozonskiktet
  see: ozone, atmosphere

pollen:
  bg: полени, цветен прашец, поленов календар
  cs: pyl, pylová předpověď, pylový kalendář, pylové zpravodajství
  da: pollen, pollental, pollenvarsling, dagens pollental
  de: Pollen, Pollenflug, Pollenflugkalender
  el: γύρη
  en: pollen, pollen count
  es: polen, niveles de polen
  et: õietolm
  fi: siitepöly, siitepölytiedote
  fr: pollen, pollens
  ga: pailin
  hr: pelud, peludna prognoza, peludni kalendar
  hu: pollen, pollenjelentés
  it: polline, pollini, aerobiologico
  lt: žiedadulkės
  lv: ziedputekšņi, putekšņi
  mt: polline, trab tal-fjuri
  nl: pollen, pollenkalender, pollenverwachting
  pl: pyłki, pyłki roślin, pyłek, kalendarz pylenia, pylenie, pylenie roślin
  pt: pólen
  ro: polen
  sk: peľ, peľové spravodajstvo, peľová predpoveď, peľový kalendár
  sl: cvetni prah, pelod, cvetni koledar
  sv: pollen, pollenprognos, pollenhalt, pollenrapport
  see: allergy, air quality, hay fever
  see hu: parlagfűpollen

pollution:
  bg: замърсяване, замърсители, замърсен
  cs: znečištění, znečišťující látky, znečišťování, znečišťujících látek
  da: forurening, forurenende stoffer, forurene, miljøgift
  de: Umweltverschmutzung, Schadstoffe, Verschmutzung, verschmutzt, Umweltgifte
  el: ρύπανση, ρύποι, μόλυνση, ρυπαίνω
  en: pollution, pollutants
  es: contaminación, contaminantes
  et: reostus, saasteained, saaste, saastamine, reostamine, saastamise, reostamise
  fi: saastuminen, saasteet, saastuttaa, ympäristömyrkyt, saastumisen
  fr: pollution, polluants
  ga: truailliú, truaillithe
  hr: onečišćenje, zagađenje, zagađivanje, zagađen, onečišćivanje
  hu: környezetszennyezés, szennyezés, szennyezőanyag, szennyezett, környezetszennyező
  it: inquinamento, inquinanti
  lt: tarša, teršalai, teršimas, užterštumas, teršti
  lv: piesārņojums, piesārņojošas vielas, piesārņošana, piesārņots
  mt: tniġġis, iniġġes, kontaminazzjoni
  nl: vervuiling, verontreiniging, vervuild, milieuvervuiling, vervuilende stoffen
  pl: zanieczyszczenie, skażenie środowiska
  pt: poluição, poluentes, poluir
  ro: poluare, poluanți, poluat
  sk: znečistenie, znečisťujúce látky, znečisťovanie
  sl: onesnaženje, onesnaževala, onesnaževanje, onesnažen
  sv: förorening, föroreningar, förorena, miljögifter, nedsmutsning
  see: environment, air quality, contaminated site
  see hu: méreganyag

industrial emissions:
  bg: промишлени емисии
  cs: průmyslové emise
  da: industriel forurening
  de: Industrieemissionen
  el: βιομηχανικές εκπομπές
  en: industrial emissions
  es: emisiones industriales
  et: tööstusheide
  fi: teollisuuden päästöt
  fr: émissions industrielles, rejets industriels
  ga: astaíochtaí tionsclaíocha
  hr: industrijske emisije
  hu: ipari kibocsátás
  it: emissioni industriali
  lt: pramoninės emisijos
  lv: rūpnieciskās emisijas
  mt: emissjonijiet industrijali
  nl: industriële emissies
  pl: emisje przemysłowe
  pt: emissões industriais
  ro: emisii industriale
  sk: priemyselné emisie
  sl: industrijske emisije
  sv: industriutsläpp
  see: pollution, emission, environmental permit, pollutant release register, greenhouse gas, environmental impact assessment
  broader: emission
  see bg: комплексно разрешително
  see cs: IPPC
  see de: Immissionsschutz, Schornsteinabgase
  see fr: installations classées, ICPE
  see hu: egységes környezethasználati engedély
  see it: AIA
  see lt: TIPK leidimas, išmetamieji teršalai
  see lv: piesārņojošas darbības atļauja
  see sk: integrované povolenie, IPKZ

pollutant release register:
  bg: регистър на замърсителите, PRTR
  cs: registr znečišťování, PRTR
  da: PRTR
  de: Schadstofffreisetzungsregister, PRTR
  el: PRTR
  en: pollutant release register, PRTR
  es: registro de emisiones, PRTR
  et: PRTR
  fi: päästörekisteri, PRTR
  fr: registre des émissions polluantes, PRTR
  ga: PRTR
  hr: registar onečišćavanja okoliša, PRTR
  hu: PRTR
  it: registro delle emissioni, PRTR
  lt: PRTR
  lv: PRTR
  mt: PRTR
  nl: emissieregistratie, PRTR
  pl: PRTR
  pt: PRTR
  ro: PRTR
  sk: PRTR
  sl: PRTR
  sv: utsläppsregister, PRTR
  see: industrial emissions, emission inventory, environmental permit
  broader: emission inventory

water:
  bg: вода, води, воден, водни
  cs: voda, vodní
  da: vand
  de: Wasser
  el: νερό, ύδατα, υδατικός
  en: water
  es: agua, hídrico
  et: vesi, veed
  fi: vesi, vedet
  fr: eau
  ga: uisce, uiscí
  hr: voda, vodni
  hu: víz
  it: acqua, acque, idrico
  lt: vanduo
  lv: ūdens
  mt: ilma
  nl: water
  pl: woda, wodny
  pt: água, hídrico
  ro: apă, ape, hidric
  sk: voda, vodný
  sl: voda, vodni
  sv: vatten, vattnet
  see: drinking water, water management, water resources, water body, water supply, water quality, fresh water, surface water
  see mt: Water Services
  see nl: watersysteem
  see ro: Apele Române

water management:
  bg: управление на водите
  cs: vodní hospodářství, vodohospodářství
  da: vandforvaltning
  de: Wasserwirtschaft
  el: διαχείριση υδάτων
  en: water management
  es: gestión del agua
  et: veemajandus
  fi: vesitalous
  fr: gestion de l'eau
  ga: bainistiú uisce
  hr: vodno gospodarstvo
  hu: vízgazdálkodás, vízügy
  it: gestione delle acque
  lt: vandentvarka
  lv: ūdenssaimniecība
  mt: ġestjoni tal-ilma
  nl: waterbeheer
  pl: gospodarka wodna
  pt: gestão da água
  ro: gospodărirea apelor
  sk: vodné hospodárstvo
  sl: upravljanje voda
  sv: vattenförvaltning
  see: water, river basin management, water board, water resources, fresh water

water resources:
  bg: водни ресурси
  cs: vodní zdroje
  da: vandressourcer
  de: Wasserressourcen
  el: υδάτινοι πόροι
  en: water resources
  es: recursos hídricos
  et: veevaru
  fi: vesivarat
  fr: ressources en eau
  ga: acmhainní uisce
  hr: vodni resursi
  hu: vízkészlet, vízkészletek
  it: risorse idriche
  lt: vandens ištekliai
  lv: ūdens resursi
  mt: riżorsi tal-ilma
  nl: watervoorraden
  pl: zasoby wodne
  pt: recursos hídricos
  ro: resurse de apă
  sk: vodné zdroje
  sl: vodni viri
  sv: vattenresurser
  see: water, water management, fresh water

water body:
  bg: водни обекти
  cs: vodní útvar, povrchové vody, vodní plocha
  da: overfladevand
  de: Gewässer, Oberflächengewässer
  el: επιφανειακά ύδατα
  en: water body, surface water
  es: masa de agua, aguas superficiales
  et: veekogu
  fi: vesistö
  fr: masse d'eau, eaux de surface
  ga: dobharlach
  hr: vodno tijelo, površinske vode
  hu: felszíni vizek, víztest, víztestek
  it: corpo idrico, acque superficiali
  lt: vandens telkinys
  lv: ūdensobjekts, ūdenstilpe, ūdenstilpju
  mt: korp tal-ilma
  nl: oppervlaktewater, waterlichaam
  pl: wody powierzchniowe
  pt: massa de água, águas superficiais
  ro: corp de apă, ape de suprafață
  sk: vodný útvar, povrchové vody, vodná plocha
  sl: vodno telo, površinske vode
  sv: vattenförekomst, ytvatten
  see: water, river, lake, hydrography, pond, surface water
  broader: water resources

water quality:
  bg: качество на водата, чиста вода
  cs: kvalita vody, jakost vody
  da: vandkvalitet, rent vand
  de: Wasserqualität, Gewässergüte, Wassergüte, sauberes Wasser, Wasseranalyse
  el: ποιότητα νερού, ποιότητα υδάτων
  en: water quality, water test, clean water
  es: calidad del agua, análisis de agua, analítica de agua
  et: veekvaliteet, vee kvaliteet, vee analüüs, veekvaliteedi
  fi: vedenlaatu, veden laatu, vedenlaadun
  fr: qualité de l'eau, analyse d'eau
  ga: cáilíocht uisce
  hr: kakvoća vode, kvaliteta vode
  hu: vízminőség
  it: qualità dell'acqua, qualità delle acque, analisi acqua, acqua pulita
  lt: vandens kokybė, vandens tyrimas
  lv: ūdens kvalitāte
  mt: kwalità tal-ilma
  nl: waterkwaliteit
  pl: jakość wody, badanie wody, czystość wody
  pt: qualidade da água, análise de água
  ro: calitatea apei, analiza apei, analize apă
  sk: kvalita vody
  sl: kakovost vode, kakovost voda
  sv: vattenkvalitet, rent vatten
  see: water, drinking water, bathing water, water sample, ecological status, water pollution, eutrophication, conductivity
  see es: calidad del agua del grifo
  see pl: czystość rzek

drinking water:
  bg: питейна вода, чешмяна вода, вода за пиене
  cs: pitná voda, kohoutková voda, voda z kohoutku
  da: drikkevand, postevand, hanevand
  de: Trinkwasser, Leitungswasser, Trinkwasserqualität
  el: πόσιμο νερό, νερό βρύσης, ποιότητα πόσιμου νερού
  en: drinking water, tap water, potable water, safe drinking water
  es: agua potable, agua de consumo, agua del grifo, agua para beber, agua de boca
  et: joogivesi, kraanivesi, joogivee, joogivett, kraanivee
  fi: juomavesi, talousvesi, hanavesi, vesijohtovesi, juomaveden, talousveden
  fr: eau potable, eau du robinet, eau de consommation, eau potable robinet
  ga: uisce óil, uisce sconna, uisce reatha
  hr: pitka voda, voda za piće, voda iz slavine
  hu: ivóvíz, csapvíz, vezetékes víz
  it: acqua potabile, acqua del rubinetto, acqua da bere
  lt: geriamasis vanduo, vanduo iš čiaupo
  lv: dzeramais ūdens, krāna ūdens
  mt: ilma tax-xorb, ilma tal-vit, ilma tajjeb għax-xorb
  nl: drinkwater, kraanwater, leidingwater
  pl: woda pitna, woda z kranu, kranówka, woda do picia, kranówek
  pt: água potável, água para consumo humano, água da torneira, água para beber, água canalizada
  ro: apă potabilă, apă de la robinet, apă de băut
  sk: pitná voda, voda z vodovodu, voda z kohútika
  sl: pitna voda, voda iz pipe, kakovost pitne vode
  sv: dricksvatten, kranvatten, kommunalt vatten
  see: water quality, water supply, water hardness, waterworks
  see de: Wasserspender
  see et: puhas vesi
  see lt: švarus vanduo
  see lv: tīrs ūdens
  broader: water

water supply:
  bg: водоснабдяване, водопровод, водоснабдителен
  cs: vodovod, zásobování vodou, vodovodní
  da: vandforsyning
  de: Wasserversorgung
  el: ύδρευση
  en: water supply
  es: abastecimiento de agua, suministro de agua, suministro hídrico
  et: veevarustus, veevärk
  fi: vedenjakelu, vesihuolto, vesihuollon
  fr: approvisionnement en eau, distribution d'eau
  ga: soláthar uisce, scéim uisce, soláthar uisce poiblí
  hr: vodoopskrba, vodovod, vodovodni
  hu: vízellátás, víziközmű
  it: approvvigionamento idrico, acquedotto, servizio idrico, fornitura d'acqua
  lt: vandentiekis, vandens tiekimas
  lv: ūdensapgāde, ūdens piegāde, ūdensapgāžu
  mt: provvista tal-ilma, distribuzzjoni tal-ilma
  nl: watervoorziening
  pl: wodociągi, zaopatrzenie w wodę, wodociąg
  pt: abastecimento de água
  ro: alimentare cu apă
  sk: vodovod, zásobovanie vodou, vodovodný, vodárenský
  sl: vodovod, oskrba z vodo, vodooskrba, vodovodni
  sv: vattenförsörjning
  see: drinking water, water mains, water utility, waterworks, water, sewerage, water outage
  see de: Wasseranschluss
  see el: ΕΥΔΑΠ
  see et: Tallinna Vesi
  see fi: vesiliittymä
  see lt: Vilniaus vandenys
  see lv: Rīgas ūdens
  see mt: Korporazzjoni għas-Servizzi, WSC
  see nl: wateraansluiting
  see ro: apă oprită, Apa Nova, avarie apă
  see sl: komunala vodovod
  see sv: kommunalt VA

water utility:
  bg: ВиК, ВиК оператор
  cs: vodárenská společnost
  da: vandselskab
  de: Wasserversorger
  el: εταιρεία ύδρευσης, ΔΕΥΑ
  en: water utility, water company
  es: compañía de aguas
  et: vee-ettevõte
  fi: vesilaitos, vesiyhtiö
  fr: service des eaux
  ga: fóntas uisce
  hr: isporučitelj vodnih usluga
  hu: vízszolgáltató
  it: gestore idrico
  lt: vandens tiekėjas
  lv: ūdensapgādes uzņēmums
  mt: kumpanija tal-ilma
  nl: waterbedrijf, waterleidingbedrijf, waterbedrijven, waterleidingbedrijven
  pl: przedsiębiorstwo wodociągowe
  pt: companhia das águas, águas municipais
  ro: companie de apă
  sk: vodárenská spoločnosť, vodárne
  sl: vodovodno podjetje
  sv: vattenbolag
  see: water supply, public utilities, waterworks, water mains
  broader: public utilities

waterworks:
  bg: пречиствателна станция за питейни води
  cs: vodárna, vodáren
  da: vandværk
  de: Wasserwerk
  el: διυλιστήριο νερού
  en: waterworks, drinking water treatment plant
  es: potabilizadora
  et: veetöötlusjaam
  fi: vedenkäsittelylaitos
  fr: usine d'eau potable
  ga: oibreacha uisce
  hr: vodocrpilište
  hu: vízmű, vízművek
  it: potabilizzatore
  lt: vandenvietė
  lv: ūdens sagatavošanas stacija
  mt: impjant tal-ilma tax-xorb
  nl: drinkwaterzuivering
  pl: stacja uzdatniania wody
  pt: estação de tratamento de água
  ro: uzină de apă
  sk: úpravňa vody
  sl: vodarna
  sv: vattenverk
  see: water supply, drinking water, water utility, water mains

water mains:
  bg: водопроводна мрежа
  cs: vodovodní síť
  da: vandledning, vandrør
  de: Wasserleitung, Wassernetz
  el: δίκτυο ύδρευσης
  en: water mains, water pipes
  es: red de abastecimiento, red de agua
  et: veetrass
  fi: vesijohto, vesijohtoverkko, vesijohdot
  fr: réseau d'eau, réseau d'eau potable
  ga: príomhphíobán uisce
  hr: vodovodna mreža
  hu: vízhálózat, vízvezeték
  it: rete idrica
  lt: vandentiekio tinklai
  lv: ūdensvads
  mt: pajpijiet tal-ilma
  nl: waterleiding
  pl: sieć wodociągowa
  pt: rede de água
  ro: rețea de apă, aducțiune apă
  sk: vodovodná sieť
  sl: vodovodno omrežje
  sv: vattenledning
  see: water supply, utility network, water leak, water utility, waterworks

water consumption:
  bg: потребление на вода
  cs: spotřeba vody, odběr vody
  da: vandforbrug
  de: Wasserverbrauch
  el: κατανάλωση νερού
  en: water consumption, water use, water usage
  es: consumo de agua, gasto de agua
  et: veetarbimine, veetarbimise
  fi: vedenkulutus, vedenkulutuksen
  fr: consommation d'eau
  ga: tomhaltas uisce
  hr: potrošnja vode
  hu: vízfogyasztás
  it: consumo idrico, consumo di acqua
  lt: vandens suvartojimas
  lv: ūdens patēriņš
  mt: konsum tal-ilma
  nl: waterverbruik
  pl: zużycie wody, pobór wody
  pt: consumo de água, gasto de água
  ro: consum de apă
  sk: spotreba vody, odber vody
  sl: poraba vode
  sv: vattenförbrukning
  see: water supply, drinking water, water meter
  see en: water bill
  see es: factura del agua
  see et: veenäit, veenäidi
  see fr: facture d'eau
  see it: bolletta acqua
  see lt: vandens rodmenys
  see lv: ūdens rādījumi
  see pt: conta da água, fatura da água
  see ro: factură la apă, citire apometru, index apă

water meter:
  bg: водомер
  cs: vodoměr
  da: vandmåler
  de: Wasserzähler
  el: υδρόμετρο, μετρητής νερού
  en: water meter
  es: contador de agua
  et: veearvesti, veemõõtja
  fi: vesimittari
  fr: compteur d'eau
  ga: méadar uisce
  hr: vodomjer, brojilo vode
  hu: vízóra, vízmérő, vízórák
  it: contatore dell'acqua
  lt: vandens skaitiklis
  lv: ūdens skaitītājs
  mt: miter tal-ilma
  nl: watermeter
  pl: wodomierz, licznik wody
  pt: contador de água
  ro: apometru, contor de apă, contoare de apă
  sk: vodomer
  sl: vodomer, števec vode, vodni števec
  sv: vattenmätare
  see: water consumption, meter reading

groundwater:
  bg: подземни води, подпочвени води
  cs: podzemní voda
  da: grundvand
  de: Grundwasser
  el: υπόγεια ύδατα, υπόγεια νερά
  en: groundwater, ground water
  es: agua subterránea, aguas subterráneas
  et: põhjavesi, põhjavee, põhjavett
  fi: pohjavesi, pohjavedet
  fr: eau souterraine, eaux souterraines, nappe phréatique, ?nappe
  ga: screamhuisce, uisce faoi thalamh
  hr: podzemna voda, podzemne vode
  hu: talajvíz, felszín alatti víz
  it: acque sotterranee, falda
  lt: požeminis vanduo, gruntinis vanduo
  lv: pazemes ūdeņi, gruntsūdeņi
  mt: ilma ta' taħt l-art, ilma tal-pjan
  nl: grondwater
  pl: wody podziemne, wody gruntowe
  pt: águas subterrâneas, lençol freático
  ro: ape subterane, pânză freatică
  sk: podzemná voda
  sl: podzemna voda, podtalnica
  sv: grundvatten
  see: water, groundwater level, aquifer, water well, water level
  see bg: сондаж за вода, сонда
  see da: vandboring
  see el: γεώτρηση
  see et: puurkaev, salvkaev
  see fi: kaivovesi, kaivoveden
  see fr: forage d'eau
  see lv: dziļurbums
  see mt: borehole
  see ro: foraj apă
  see sk: vrt na vodu
  see sl: vodnjak na vrtu, vrtina za vodo
  broader: water

water level:
  bg: ниво на водата, нива на реките
  cs: hladina vody, vodní stav, stav řek, výška hladiny, stavy vodních toků
  da: vandstand, vandstandsmåling
  de: Wasserstand, Pegel, Pegelstand, Flusspegel
  el: στάθμη νερού, στάθμη ποταμού, στάθμη υδάτων
  en: water level, river gauge
  es: nivel del agua, nivel de los ríos
  et: veetase, veetasemed
  fi: vedenkorkeus, vedenpinta, vesitilanne, vedenkorkeudet, vesitilanteen
  fr: niveau d'eau, hauteur d'eau, niveau des rivières
  ga: leibhéal uisce
  hr: vodostaj, razina rijeke
  hu: vízállás, vízszint, vízállásjelentés
  it: livello idrometrico, livello dei fiumi, livello dell'acqua, idrometro
  lt: vandens lygis
  lv: ūdens līmenis
  mt: livell tal-ilma
  nl: waterstand, waterpeil, ?peil, rivierstand
  pl: stan wody, poziom wody, poziom rzek, stan rzek, wodowskaz
  pt: nível da água, nível dos rios
  ro: nivelul apei, cota apelor
  sk: vodný stav, hladina vody, stav riek
  sl: vodostaj, vodostaj rek
  sv: vattenstånd, vattennivå, vattenstånden, pegel
  see: flood, water, hydrology, river discharge, gauging station
  see fr: Vigicrues
  see pt: nível das barragens
  see ro: debit, nivelul Dunării

hydrology:
  bg: хидрология
  cs: hydrologie
  da: hydrologi
  de: Hydrologie
  el: υδρολογία
  en: hydrology
  es: hidrología
  et: hüdroloogia
  fi: hydrologia
  fr: hydrologie
  ga: hidreolaíocht, hidreolaíochta
  hr: hidrologija
  hu: hidrológia, hidrológiai
  it: idrologia
  lt: hidrologija
  lv: hidroloģija
  mt: idroloġija
  nl: hydrologie
  pl: hydrologia
  pt: hidrologia
  ro: hidrologie
  sk: hydrológia, hydrológií
  sl: hidrologija
  sv: hydrologi
  see: water level, river discharge, water

wastewater:
  bg: отпадъчни води
  cs: odpadní voda
  da: spildevand
  de: Abwasser
  el: λύματα, αστικά λύματα
  en: wastewater, sewage, waste water
  es: aguas residuales, aguas negras
  et: reovesi, heitvesi, heitveed, reovee
  fi: jätevesi, viemärivesi, jätevedet, viemäriveden
  fr: eaux usées, eaux usées domestiques
  ga: fuíolluisce, séarachas, séarachais
  hr: otpadne vode
  hu: szennyvíz
  it: acque reflue, acque di scarico
  lt: nuotekos
  lv: notekūdeņi
  mt: ilma mormi, dranaġġ, drenaġġ
  nl: afvalwater, rioolwater
  pl: ścieki
  pt: águas residuais, efluentes
  ro: ape uzate, ape reziduale
  sk: odpadová voda
  sl: odpadna voda, odplake
  sv: avloppsvatten, spillvatten
  see: sewerage, wastewater treatment, sewage treatment plant, septic tank, water, wastewater monitoring
  see cs: žumpa
  see et: biopuhasti
  see hu: emésztő
  see lv: bioloģiskās attīrīšanas iekārtas
  see sk: žumpa
  see sv: enskilt avlopp

wastewater treatment:
  bg: пречистване на отпадъчни води, пречистване на вода
  cs: čištění odpadních vod
  da: spildevandsrensning
  de: Abwasserreinigung, Abwasserbehandlung, Abwasserentsorgung
  el: επεξεργασία λυμάτων, επεξεργασία υγρών αποβλήτων, βιολογικός καθαρισμός
  en: wastewater treatment, sewage treatment
  es: depuración de aguas residuales
  et: reoveepuhastus
  fi: jäteveden puhdistus
  fr: épuration, assainissement
  ga: cóireáil fuíolluisce
  hr: pročišćavanje otpadnih voda
  hu: szennyvízkezelés, szennyvíztisztítás
  it: depurazione
  lt: nuotekų valymas
  lv: notekūdeņu attīrīšana
  mt: trattament tad-drenaġġ
  nl: rioolwaterzuivering, afvalwaterzuivering, waterzuivering
  pl: oczyszczanie ścieków
  pt: tratamento de esgotos
  ro: epurarea apelor uzate
  sk: čistenie odpadových vôd
  sl: čiščenje odpadnih voda
  sv: avloppsrening
  see: wastewater, sewage treatment plant, septic tank, water reuse

sewerage:
  bg: канализация, канализационен, канал, канализационни
  cs: kanalizace, stoka, kanalizační, kanál
  da: kloak, afløb, kloakering, kloaknet
  de: Kanalisation, Kanalnetz, Stadtentwässerung, ?Kanal, Abwasserkanal
  el: αποχέτευση, δίκτυο αποχέτευσης, υπόνομος
  en: sewerage, sewer, ?drains
  es: alcantarillado, red de saneamiento, saneamiento, cloacas, desagüe
  et: kanalisatsioon, kanalisatsioonitrass
  fi: viemäri, viemäriverkosto, viemäröinti, viemäröinnin
  fr: égout, réseau d'assainissement, ?canalisation
  ga: séaraigh
  hr: kanalizacija, odvodnja, kanalizacijski
  hu: csatorna, szennyvízcsatorna, csatornahálózat, csatornázás, csatornák, szennyvízcsatornák
  it: fognatura, rete fognaria, fogna
  lt: kanalizacija, nuotekų tinklai
  lv: kanalizācija
  mt: sistema tad-drenaġġ, katusi tad-drenaġġ
  nl: riolering, riool, ?afvoer, rioolbuis
  pl: kanalizacja, kanalizacyjny, sieć kanalizacyjna, kanaliza
  pt: saneamento, rede de esgotos, esgotos, saneamento básico
  ro: canalizare, ?canal, canale de scurgere, canalizări
  sk: kanalizácia, stoková sieť, kanalizačný, kanalizácií
  sl: kanalizacija, kanalizacijski
  sv: avlopp, avloppsnät, avloppsledning, VA-nät, avloppsrör, kloak
  see: wastewater, stormwater, manhole, septic tank, pumping station, water supply
  see de: Entwässerung
  see en: drainage, blocked drain
  see et: kanalisatsiooniühendus, kanalisatsiooniühendused
  see ga: draenáil, draenála
  see hu: lefolyó
  see lt: drenažas
  see pt: drenagem
  see ro: racordare la canalizare
  see sl: odtok
  see sv: VA

stormwater:
  bg: дъждовна вода
  cs: dešťová voda, srážková voda, dešťovka, dešťovek
  da: regnvand
  de: Regenwasser, Niederschlagswasser
  el: όμβρια ύδατα, όμβρια, βρόχινο νερό
  en: stormwater, rainwater, storm water
  es: aguas pluviales, agua de lluvia
  et: sademevesi, vihmavesi, sademevee, sademevett, vihmavee, vihmavett
  fi: hulevesi, sadevesi, huleveden, sadeveden
  fr: eaux pluviales, eau de pluie
  ga: uisce stoirme, uisce báistí
  hr: oborinske vode, kišnica
  hu: csapadékvíz, esővíz
  it: acque meteoriche, acqua piovana
  lt: lietaus vanduo, paviršinės nuotekos
  lv: lietusūdeņi
  mt: ilma tax-xita
  nl: hemelwater, regenwater
  pl: wody opadowe, deszczówka, wody deszczowe, deszczówek
  pt: águas pluviais, água da chuva
  ro: ape pluviale, apă de ploaie
  sk: dažďová voda, zrážková voda, dažďovka
  sl: padavinska voda, meteorna voda, deževnica
  sv: dagvatten, regnvatten
  see: sewerage, precipitation, surface runoff, rainwater harvesting, flood, retention basin, cistern, storm sewer
  see cs: nádrž na dešťovku
  see da: LAR, faskine
  see de: Starkregenvorsorge
  see hu: esővízgyűjtő
  see nl: regenton, afkoppelen
  see pt: aproveitamento de água
  see sk: nádrž na dažďovku

rainwater harvesting:
  bg: събиране на дъждовна вода
  cs: využití dešťové vody
  da: regnvandsopsamling
  de: Regenwassernutzung
  el: συλλογή βρόχινου νερού
  en: rainwater harvesting
  es: recogida de lluvia
  et: vihmavee kogumine
  fi: sadeveden keräys
  fr: récupération eau pluie, récupérateur d'eau
  ga: bailiú uisce báistí
  hr: skupljanje kišnice
  hu: esővízgyűjtés
  it: recupero acqua piovana
  lt: lietaus vandens surinkimas
  lv: lietusūdens savākšana
  mt: ġbir tal-ilma tax-xita
  nl: regenwateropvang
  pl: zbieranie deszczówki
  pt: captação de chuva
  ro: colectare apă de ploaie
  sk: využitie dažďovej vody
  sl: zbiranje deževnice
  sv: regnvatteninsamling
  see: stormwater, cistern, surface runoff

bathing water:
  bg: води за къпане
  cs: koupací voda
  da: badevand, badevandskvalitet
  de: Badegewässer, Badewasserqualität
  el: ύδατα κολύμβησης, ποιότητα νερών κολύμβησης
  en: bathing water, swimming water, beach water quality
  es: aguas de baño, calidad de las playas
  et: suplusvesi, suplusveekogu, suplusvee, suplusvett
  fi: uimavesi, uimavedet
  fr: eaux de baignade, qualité eau baignade, qualité des plages
  ga: uisce snámha, uiscí snámha, cáilíocht uisce snámha
  hr: voda za kupanje, more za kupanje, kakvoća mora
  hu: fürdővíz, strandvíz
  it: acque di balneazione, mare balneabile, balneabilità, qualità del mare
  lt: maudyklų vanduo
  lv: peldūdeņi, peldvietu ūdens kvalitāte
  mt: ilma għall-għawm, kwalità tal-baħar, ilma tal-baħar nadif
  nl: zwemwater
  pl: jakość wody w kąpieliskach
  pt: águas balneares, água balnear, qualidade das praias, qualidade das águas balneares
  ro: apă de îmbăiere, ape de îmbăiere, calitatea apei de îmbăiere
  sk: voda na kúpanie
  sl: kopalne vode, kopalna voda
  sv: badvatten, badvattenkvalitet, badvattenprov
  see: water quality, bathing place, blue flag, water
  see el: ποιότητα θάλασσας
  see en: clean beaches
  see lt: maudynės
  broader: water body

reservoir:
  bg: язовир, водохранилище
  cs: přehrada, vodní nádrž
  da: vandreservoir
  de: Stausee, Talsperre
  el: ταμιευτήρας
  en: reservoir
  es: embalse, ?pantano, nivel de embalses, agua embalsada
  et: veehoidla, paisjärv
  fi: tekojärvi, tekoallas, patoallas, tekoaltaan, patoaltaan
  fr: retenue d'eau, lac de retenue, ?retenue
  ga: taiscumar
  hr: akumulacijsko jezero, akumulacija
  hu: víztározó, tározó
  it: invaso, bacino artificiale, bacino idrico
  lt: vandens saugykla, tvenkinys
  lv: ūdenskrātuve
  mt: ġibjun
  nl: stuwmeer, waterreservoir
  pl: zbiornik retencyjny, zalew
  pt: albufeira, represa
  ro: lac de acumulare, lacuri de acumulare
  sk: priehrada, vodná nádrž
  sl: zadrževalnik, akumulacijsko jezero, zajezitev, vodni zbiralnik, zajezitve
  sv: vattenmagasin
  see: hydropower, water level, lake, dam
  see el: υδατοδεξαμενή
  see sk: vodné dielo
  broader: water body

dam:
  bg: язовирна стена
  cs: přehradní hráz
  da: dæmning, opstemning
  de: Staudamm, Staumauer, Staudämme
  el: φράγμα
  en: dam
  es: ?presa, ?presas, represa
  et: pais
  fi: pato, padot
  fr: barrage
  ga: damba
  hr: brana
  hu: duzzasztógát, gát, duzzasztógátak
  it: diga, dighe
  lt: užtvanka
  lv: aizsprosts
  mt: diga
  nl: stuwdam, stuwdammen
  pl: zapora wodna, tama, zapory
  pt: barragem, barragens
  ro: baraj
  sk: priehradný múr
  sl: jez, jezovi
  sv: damm, fördämning, kraftdammar
  see: reservoir, hydropower, weir

marine environment:
  bg: морска среда
  cs: mořské prostředí
  da: havmiljø
  de: Meeresumwelt
  el: θαλάσσιο περιβάλλον
  en: marine environment, marine data
  es: medio marino
  et: merekeskkond, merekeskkonna
  fi: meriympäristö
  fr: milieu marin
  ga: muirthimpeallacht
  hr: morski okoliš
  hu: tengeri környezet
  it: ambiente marino
  lt: jūrų aplinka
  lv: jūras vide
  mt: ambjent tal-baħar
  nl: marien milieu
  pl: środowisko morskie
  pt: ambiente marinho
  ro: mediul marin
  sk: morské prostredie
  sl: morsko okolje
  sv: havsmiljö
  see: sea, oceanography, sea level, fishery, bathing water
  see sv: ocean

oceanography:
  bg: океанография
  cs: oceánografie
  da: oceanografi
  de: Ozeanographie, Meeresforschung
  el: ωκεανογραφία
  en: oceanography
  es: oceanografía
  et: okeanograafia
  fi: merentutkimus, merentutkimuksen, meritiede, oseanografia
  fr: océanographie
  ga: aigéaneolaíocht, aigéaneolaíochta
  hr: oceanografija
  hu: oceanográfia, oceanográfiai
  it: oceanografia
  lt: okeanografija
  lv: okeanogrāfija
  mt: oċeanografija
  nl: oceanografie
  pl: oceanografia
  pt: oceanografia
  ro: oceanografie
  sk: oceánografia
  sl: oceanografija
  sv: oceanografi
  see: marine environment, sea

sea level:
  bg: морско равнище
  cs: hladina moře
  da: havniveau
  de: Meeresspiegel
  el: στάθμη της θάλασσας
  en: sea level
  es: nivel del mar
  et: meretase, mere veetase
  fi: merenpinta, meriveden korkeus
  fr: niveau de la mer
  ga: leibhéal na farraige
  hr: razina mora
  hu: tengerszint, tengerszintek
  it: livello del mare
  lt: jūros lygis
  lv: jūras līmenis
  mt: livell tal-baħar
  nl: zeespiegel
  pl: poziom morza
  pt: nível do mar
  ro: nivelul mării
  sk: hladina mora
  sl: gladina morja, morska gladina
  sv: havsnivå, havsvattenstånd, vattennivå i havet
  see: water level, sea level rise, tide, sea wave, marine environment, wave height
  see da: vandstigning, højvandsstand
  see de: Ebbe
  see hu: apály, dagály
  see it: acqua alta

coastal erosion:
  bg: брегова ерозия, ерозия на брега
  cs: pobřežní eroze
  da: kysterosion
  de: Küstenerosion, Küstenabbruch
  el: διάβρωση ακτών
  en: coastal erosion
  es: erosión costera, regresión de la costa, pérdida de playas, erosión del litoral
  et: rannikuerosioon
  fi: rannikkoeroosio
  fr: érosion côtière, érosion du littoral, recul du trait
  ga: creimeadh cósta
  hr: obalna erozija, erozija obale
  hu: parterózió, part menti erózió
  it: erosione costiera, erosione spiagge
  lt: krantų erozija
  lv: krasta erozija
  mt: erożjoni kostali
  nl: kusterosie
  pl: erozja wybrzeża
  pt: erosão costeira, erosão do litoral, recuo da costa, perda de praia
  ro: eroziune costieră, eroziunea plajelor
  sk: erózia pobrežia
  sl: obalna erozija
  sv: kusterosion, stranderosion
  see: sea level, marine environment, coast, coastal protection, dyke, flood protection
  see cs: eroze břehů
  see nl: dijkverzwaring

coastal protection:
  bg: брегозащита
  cs: ochrana pobřeží
  da: kystbeskyttelse, kystsikring
  de: Küstenschutz
  el: προστασία ακτών
  en: coastal protection, coastal defence, sea wall
  es: protección costera
  et: rannikukaitse
  fi: rannikon suojaus
  fr: protection du littoral
  ga: cosaint chósta
  hr: zaštita obale
  hu: partvédelem
  it: difesa della costa
  lt: krantų apsauga
  lv: krasta aizsardzība
  mt: protezzjoni tal-kosta
  nl: kustverdediging
  pl: ochrona brzegów morskich
  pt: proteção costeira
  ro: protecție costieră
  sk: ochrana pobrežia
  sl: zaščita obale
  sv: kustskydd
  see: coastal erosion, dyke, flood protection

glacier:
  bg: ледник, ледници
  cs: ledovec, ledovce
  da: gletsjer
  de: Gletscher
  el: παγετώνας
  en: glacier
  es: glaciar, glaciares
  et: liustik
  fi: jäätikkö
  fr: glacier
  ga: oighearshruth
  hr: ledenjak, ledenjaci
  hu: gleccser
  it: ghiacciaio, ghiacciai
  lt: ledynas
  lv: ledājs
  mt: glaċier
  nl: gletsjer
  pl: lodowiec, lodowce
  pt: glaciar
  ro: ghețar
  sk: ľadovec
  sl: ledenik
  sv: glaciär, glaciärer
  see: snow, climate change, permafrost, sea ice
  see da: indlandsis, isen i Grønland
  see en: melting ice
  see fr: fonte des glaces
  see it: scioglimento dei ghiacci
  see nl: poolijs
  see pt: degelo
  see ro: topirea ghețarilor
  see sv: isar

waste:
  bg: отпадъци, боклук, смет, боклуци
  cs: odpad, odpady, smetí, odpadky, odpadový
  da: affald, skrald
  de: Abfall, Müll, Abfälle
  el: απόβλητα, απορρίμματα, σκουπίδια, στερεά απόβλητα
  en: waste, rubbish, garbage, trash, ?refuse
  es: residuos, basura, desechos, desperdicios
  et: jäätmed, prügi
  fi: jäte, roskat, jätteet
  fr: déchets, ordures, détritus
  ga: dramhaíl, bruscar, truflais, dramhaíola, bruscair
  hr: otpad, smeće, otpadni
  hu: hulladék, szemét, hulladékok
  it: rifiuti, spazzatura, immondizia, pattume
  lt: atliekos, šiukšlės
  lv: atkritumi
  mt: skart, żibel, knis
  nl: afval, vuilnis, afvalstoffen, ?vuil
  pl: odpady, śmieci, śmieciowy
  pt: resíduos, lixo, desperdícios, detritos
  ro: deșeuri, gunoi, deșeu, gunoaie
  sk: odpad, smeti, odpadky, odpadový
  sl: odpadki, smeti, odpadek
  sv: avfall, sopor, skräp, avfallet
  see: waste management, waste collection, recycling, household waste, landfill, waste sorting
  see da: affaldsplan
  see fi: roskien vienti
  see lv: miskaste, miskasšu
  see ro: rebuturi

waste management:
  bg: управление на отпадъците
  cs: odpadové hospodářství
  da: affaldshåndtering
  de: Abfallwirtschaft, Entsorgung, Abfallentsorgung
  el: διαχείριση αποβλήτων
  en: waste management, waste disposal
  es: gestión de residuos
  et: jäätmekäitlus, jäätmemajandus
  fi: jätehuolto, jätehuollon, jätteenkäsittely
  fr: gestion des déchets
  ga: bainistiú dramhaíola
  hr: gospodarenje otpadom
  hu: hulladékgazdálkodás, hulladékkezelés
  it: gestione dei rifiuti, smaltimento rifiuti
  lt: atliekų tvarkymas
  lv: atkritumu apsaimniekošana
  mt: ġestjoni tal-iskart
  nl: afvalbeheer
  pl: gospodarka odpadami
  pt: gestão de resíduos
  ro: gestionarea deșeurilor
  sk: odpadové hospodárstvo
  sl: ravnanje z odpadki
  sv: avfallshantering, sophantering
  see: waste, waste collection, waste treatment, household waste

waste collection:
  bg: извозване на отпадъци, сметосъбиране, извозване на боклук, сметоизвозване
  cs: svoz odpadu, vývoz popelnic, svoz popelnic, odvoz odpadu
  da: dagrenovation, affaldsindsamling, ?renovation, afhentning af affald
  de: Müllabfuhr, Abfallsammlung, Müllabholung
  el: αποκομιδή απορριμμάτων, συλλογή απορριμμάτων, αποκομιδή, αποκομιδή σκουπιδιών
  en: waste collection, refuse collection, bin collection, rubbish collection, garbage collection
  es: recogida de basuras, recogida de residuos
  et: jäätmevedu, prügivedu, jäätmeveo
  fi: jätteenkuljetus, jätteenkeräys, jätteiden nouto, jätekuljetus, jätteenkuljetuksen
  fr: collecte des déchets, ramassage des ordures, ramassage des poubelles
  ga: bailiú dramhaíola, bailiú bruscair
  hr: odvoz otpada, prikupljanje otpada, odvoz smeća
  hu: hulladékszállítás, szemétszállítás, kukaürítés
  it: raccolta rifiuti, porta a porta, nettezza urbana, raccolta spazzatura
  lt: atliekų surinkimas, šiukšlių išvežimas, šiukšlių vežimas
  lv: atkritumu izvešana, atkritumu savākšana
  mt: ġbir tal-iskart, ġabra taż-żibel
  nl: afvalinzameling, huisvuilophaling, afval ophalen, vuilnisophaling
  pl: wywóz śmieci, odbiór odpadów, wywóz odpadów
  pt: recolha de resíduos, recolha de lixo, coleta de lixo
  ro: colectarea deșeurilor, ridicarea gunoiului, salubritate, ridicare gunoi, salubrizare gunoi
  sk: vývoz odpadu, zber odpadu, vývoz smetí, odvoz odpadu
  sl: odvoz odpadkov, zbiranje odpadkov, odvoz smeti
  sv: sophämtning, avfallsinsamling, hämtning av sopor
  see: waste, waste container, waste collection calendar, bulky waste, garbage truck, waste sorting
  see cs: popeláři
  see es: recogida de muebles
  see et: prügivedaja
  see fi: tyhjennysväli
  see fr: éboueurs
  see hr: smetlari
  see hu: szemétszállító
  see mt: WasteServ, żibel bulky refuse
  see ro: ridicare moloz
  see sk: smetiari
  see sl: smetarji, komunala odpadki
  broader: waste management

waste container:
  bg: контейнер за отпадъци, кош за боклук, кофа за боклук, контейнер за боклук, кошче
  cs: kontejner na odpad, popelnice, odpadkový koš, koš, odpadkové koše
  da: affaldscontainer, skraldespand, affaldsspand, skraldebøtte, affaldsbeholder
  de: Mülltonne, Abfallbehälter, Mülleimer, Müllcontainer
  el: κάδος απορριμμάτων, σκουπιδοτενεκές, ?κάδος, κάδος ανακύκλωσης
  en: waste container, dustbin, ?bin, wheelie bin
  es: contenedor de basura, cubo de basura, contenedor de reciclaje
  et: prügikast, jäätmekonteiner, prügikastid, prügikonteiner, prügiurn, pakendikonteiner
  fi: jäteastia, roska-astia, roskakori, roskis, roskikset, jäteastiat, roska-astiat
  fr: poubelle, conteneur à déchets, bac poubelle
  ga: bosca bruscair, coimeádán dramhaíola, boscaí bruscair, araid bruscair
  hr: kontejner za otpad, kanta za smeće, kontejner za smeće, koš za smeće
  hu: hulladékgyűjtő, szemetes, kuka, kukák, szemeteskuka, hulladéktároló
  it: cassonetto, contenitore per rifiuti, ?bidone, pattumiera, contenitori dei rifiuti
  lt: šiukšliadėžė, atliekų konteineris, konteineriai atliekoms, konteineris šiukšlėms, rūšiavimo konteineriai
  lv: atkritumu konteiners, atkritumu urna, konteineri atkritumiem, šķirošanas konteineri
  mt: kontenitur tal-iskart, landa taż-żibel, landa tal-iskart, barmil taż-żibel, skips
  nl: vuilnisbak, afvalcontainer, prullenbak, kliko
  pl: kosz na śmieci, kontener na odpady, pojemnik na odpady, śmietnik, kubeł, pojemniki na śmieci, kubła, kontenery na śmieci
  pt: contentor do lixo, caixote do lixo, ecoponto
  ro: container de gunoi, coș de gunoi, pubelă, tomberon, tomberoane, pubele, coșuri de gunoi
  sk: kontajner na odpad, smetný kôš, smetná nádoba, smetiak, kôš, popolnica
  sl: zabojnik za odpadke, koš za smeti, smetnjak, smeti koš, zabojniki, koš
  sv: soptunna, avfallskärl, avfallsbehållare, sopkärl
  see: waste collection, litter bin, bottle bank, underground container, recycling, waste collection point, waste sorting
  see de: Restmülltonne
  see el: μπλε κάδος
  see es: contenedor amarillo
  see fr: bac jaune
  see ga: bosca donn
  see pt: contentor amarelo

recycling:
  bg: рециклиране, рециклирам
  cs: recyklace, recyklovat
  da: genbrug, genanvendelse, genanvende
  de: Recycling, Wiederverwertung, recyceln
  el: ανακύκλωση, ανακυκλώνω, ανακυκλώσιμα
  en: recycling, recycle
  es: reciclaje, reciclar
  et: ringlussevõtt, taaskasutus, ümbertöötlemine, taaskasutused
  fi: kierrätys, kierrättää, kierrättäminen
  fr: recyclage, recycler
  ga: athchúrsáil, athchúrsála
  hr: recikliranje, reciklaža, reciklirati
  hu: újrahasznosítás, újrahasznosítani, újrahasznosított
  it: riciclo, riciclaggio, riciclare
  lt: perdirbimas
  lv: otrreizējā pārstrāde, pārstrāde, pārstrāžu
  mt: riċiklaġġ, irriċikla, recycling, riċiklar
  nl: recycling, recyclen, recycleren
  pl: recykling
  pt: reciclagem, reciclar, reciclável
  ro: reciclare, a recicla
  sk: recyklácia, recyklovať, recyklácií
  sl: recikliranje, reciklaža, reciklirati
  sv: återvinning, återvinna
  see: waste, circular economy, recycling centre, waste sorting, waste paper
  see bg: вторични суровини
  see de: gelber Sack
  see fi: kierrätyspiste
  see hu: szelektív, papírgyűjtés
  see lt: antrinės žaliavos
  see lv: otrreizējās izejvielas
  see mt: borża ħadra
  see nl: pmd
  see pl: surowce wtórne
  see sv: pappersåtervinning, återanvända
  broader: waste management

waste sorting:
  bg: сортиране на отпадъци, разделно събиране
  cs: třídění odpadu, třídit odpad, třídění
  da: affaldssortering, sortere affald, ?sortering
  de: Mülltrennung, Abfalltrennung, Getrenntsammlung
  el: διαλογή απορριμμάτων
  en: waste sorting, sort waste, separate collection
  es: separar residuos, recogida selectiva, separar la basura, separación de basura
  et: jäätmete sortimine, prügi sortimine, sorteerimine
  fi: jätteiden lajittelu, lajittelu, lajitella
  fr: tri des déchets, tri sélectif, ?trier, collecte sélective
  ga: sórtáil dramhaíola
  hr: odvajanje otpada, razvrstavanje otpada, razvrstavanje, odvojeno prikupljanje
  hu: szelektív hulladékgyűjtés, szelektív gyűjtés
  it: raccolta differenziata, differenziata
  lt: atliekų rūšiavimas, rūšiavimas
  lv: atkritumu šķirošana, šķirot atkritumus, šķirošana
  mt: separazzjoni tal-iskart
  nl: afvalscheiding, afval scheiden, gescheiden inzameling, selectieve inzameling
  pl: segregacja odpadów, sortowanie śmieci, segregacja śmieci, segregować, selektywna zbiórka
  pt: separar o lixo, recolha seletiva, coleta seletiva
  ro: sortarea deșeurilor, colectare selectivă
  sk: triedenie odpadu, triedený zber, triediť odpad, triedenie
  sl: ločevanje odpadkov, ločeno zbiranje, ločevati smeti, ločevanje
  sv: källsortering, sopsortering, sortera sopor, sopsortering hushåll
  see: recycling, waste collection, recycling centre, waste container, bottle bank, underground container, waste collection calendar, waste
  broader: waste management

recycling centre:
  bg: пункт за рециклиране, депо за рециклиране
  cs: sběrný dvůr, sběrné dvory, sběrna, sběren
  da: genbrugsplads, genbrugsstation, genbrugspladser, containerplads
  de: Recyclinghof, Wertstoffhof, Altstoffsammelzentrum, ?Sammelstelle
  el: πράσινο σημείο, κέντρο ανακύκλωσης
  en: recycling centre, civic amenity site, household waste site, recycling center, ?tip, recycling yard
  es: punto limpio, ecoparque
  et: jäätmejaam
  fi: jäteasema, kierrätyskeskus, sorttiasema, kierrätyskeskuksen
  fr: déchetterie, décheterie, parc à conteneurs
  ga: ionad athchúrsála, ionaid athchúrsála, lárionad athchúrsála
  hr: reciklažno dvorište, mobilno reciklažno dvorište
  hu: hulladékudvar, lomudvar
  it: centro di raccolta, isola ecologica, ecocentro, discarica comunale, piattaforma ecologica
  lt: didelių gabaritų atliekų aikštelė, atliekų surinkimo aikštelė
  lv: atkritumu šķirošanas laukums, šķirošanas laukums, EKO laukums
  mt: sit għall-iskart goff, civic amenity site
  nl: milieustraat, recyclagepark, containerpark, afvalbrengstation, gemeentewerf, afvalpunt, recyclagecentrum
  pl: PSZOK, punkt selektywnej zbiórki
  pt: ecocentro, centro de recolha de resíduos
  ro: centru de colectare, centru de reciclare, centre de colectare, centru de colectare deșeuri, centre de reciclare
  sk: zberný dvor
  sl: zbirni center, zbirni centri, smetarski center
  sv: återvinningscentral, tippen, ÅVC, återvinningsstation
  see: recycling, waste, bulky waste, waste sorting, waste collection point
  see da: lossepladsen
  see fr: horaires déchetterie
  see hu: gyűjtőpont, gyűjtőpontok
  see mt: bring-in sites
  see sv: sopstation

hazardous waste:
  bg: опасни отпадъци
  cs: nebezpečný odpad
  da: farligt affald, kemikalieaffald, giftaffald
  de: Sondermüll, gefährliche Abfälle, Sonderabfall, Problemstoffe, Giftmüll
  el: επικίνδυνα απόβλητα
  en: hazardous waste, toxic waste
  es: residuos peligrosos
  et: ohtlikud jäätmed, ohtlik jääde
  fi: vaarallinen jäte, ongelmajäte, vaaralliset jätteet
  fr: déchets dangereux
  ga: dramhaíl ghuaiseach
  hr: opasni otpad
  hu: veszélyes hulladék, veszélyes hulladékok
  it: rifiuti pericolosi
  lt: pavojingosios atliekos
  lv: bīstamie atkritumi
  mt: skart perikoluż
  nl: gevaarlijk afval, klein chemisch afval, KCA, chemisch afval, KGA, giftig afval
  pl: odpady niebezpieczne
  pt: resíduos perigosos, lixo tóxico, resíduos tóxicos
  ro: deșeuri periculoase, deșeuri toxice
  sk: nebezpečný odpad
  sl: nevarni odpadki
  sv: farligt avfall, kemikalieavfall
  see: waste, hazardous substances, waste medicines
  broader: waste
  see da: miljøboks, malingrester
  see de: Schadstoffmobil
  see et: ohtlike jäätmete kogumine
  see fr: produits toxiques
  see hu: festékmaradék
  see it: rifiuti speciali
  see sv: miljöstation, färgrester

electronic waste:
  bg: електронни отпадъци, ИУЕЕО, стари уреди, стара техника
  cs: elektroodpad, starý spotřebič, vysloužilé spotřebiče
  da: elektronikaffald, elektronikskrot, elektronisk affald, elskrot
  de: Elektroschrott, Elektroaltgeräte, Altgeräte
  el: ηλεκτρονικά απόβλητα, ΑΗΗΕ, ανακύκλωση συσκευών
  en: electronic waste, e-waste, WEEE, old electronics, recycle electronics
  es: residuos electrónicos, chatarra electrónica, RAEE, basura electrónica, reciclar electrodomésticos, residuos eléctricos
  et: elektroonikajäätmed, elektroonikaromu, vana elektroonika
  fi: sähkö- ja elektroniikkaromu, SER-jäte, elektroniikkajäte, SER, elektroniikkaromu, SER-jätteen
  fr: déchets électroniques, DEEE, D3E, e-déchets, recyclage électronique
  ga: dramhaíl leictreonach
  hr: elektronički otpad, e-otpad, EE otpad, stari uređaji, stara bijela tehnika
  hu: elektronikai hulladék, e-hulladék, régi elektronika
  it: rifiuti elettronici, RAEE, rifiuti elettrici, smaltimento elettrodomestici
  lt: elektronikos atliekos, elektronikos įrangos atliekos, senų prietaisų surinkimas
  lv: elektroniskie atkritumi, nolietotas elektroiekārtas, vecā sadzīves tehnika
  mt: skart elettroniku
  nl: elektronisch afval, elektronisch schroot, AEEA, e-waste, afgedankte apparaten
  pl: elektrośmieci, elektroodpady, ZSEE, zużyty sprzęt elektryczny
  pt: resíduos eletrónicos, REEE, lixo eletrónico, reciclar eletrodomésticos
  ro: deșeuri electronice, DEEE, electronice vechi, electrocasnice vechi
  sk: elektroodpad, elektronický odpad, starý spotrebič
  sl: elektronski odpadki, e-odpadki, stari aparati, odpadna elektronika
  sv: elektronikavfall, elavfall, elskrot
  see: waste, recycling, used batteries
  see bg: батерии
  see cs: elektrozařízení
  see de: Batterien entsorgen
  see hu: elemgyűjtés
  see pl: stary telewizor
  broader: waste

plastic waste:
  bg: пластмасови отпадъци
  cs: plastový odpad
  da: plastaffald, plastikaffald
  de: Plastikmüll, Plastikabfall, Kunststoffabfall
  el: πλαστικά απόβλητα
  en: plastic waste, plastic pollution
  es: residuos plásticos, basura plástica
  et: plastijäätmed
  fi: muovijäte
  fr: déchets plastiques
  ga: dramhaíl phlaisteach
  hr: plastični otpad
  hu: műanyaghulladék
  it: rifiuti di plastica
  lt: plastiko atliekos
  lv: plastmasas atkritumi
  mt: skart tal-plastik
  nl: plasticafval
  pl: odpady plastikowe
  pt: resíduos de plástico, lixo plástico
  ro: deșeuri de plastic
  sk: plastový odpad
  sl: plastični odpadki
  sv: plastavfall, plastskräp
  see: plastic, packaging waste, microplastics, marine litter, recycling, plastic bag
  broader: waste
  see bg: пластмаса в морето
  see cs: plasty v moři
  see da: plastik i havet
  see el: πλαστικά μιας χρήσης
  see en: single-use plastic
  see hr: plastika u moru
  see nl: plastic soep, zwerfplastic
  see pl: plastik w oceanach
  see sk: plasty v mori
  see sl: plastika v morju
  see sv: plast i havet

packaging waste:
  bg: отпадъци от опаковки
  cs: obalový odpad
  da: emballageaffald
  de: Verpackungsmüll
  el: απορρίμματα συσκευασίας, συσκευασίες προς ανακύκλωση
  en: packaging waste
  es: residuos de envases, envases reciclables
  et: pakendijäätmed
  fi: pakkausjäte
  fr: déchets d'emballages, emballages recyclables
  ga: dramhaíl phacáistíochta
  hr: ambalažni otpad
  hu: csomagolási hulladék
  it: rifiuti di imballaggio, imballaggi usati
  lt: pakuočių atliekos
  lv: izlietotais iepakojums
  mt: skart mill-imballaġġ
  nl: verpakkingsafval
  pl: odpady opakowaniowe
  pt: resíduos de embalagens, embalagens usadas
  ro: deșeuri de ambalaje
  sk: obalový odpad
  sl: odpadna embalaža, embalaža odpadki
  sv: förpackningsavfall
  see: packaging, plastic waste, recycling, deposit return
  broader: waste
  see bg: пластмасови бутилки, амбалаж
  see cs: obaly, vratné lahve
  see da: pantflasker, pantautomat
  see de: Mehrweg, Pfandflaschen, Leergut
  see en: returnable bottles
  see es: envases
  see et: taara, taaraautomaat, pudelid, taaraautomaadi
  see fi: palautuspullot, pantillinen, pullonpalautuksen, pantillisen
  see ga: buidéil
  see hr: plastične boce
  see hu: visszaváltható palack, REpont
  see it: imballaggi
  see lt: pakuotės, taromatas, tara, buteliai, pakuočių
  see lv: depozīts, tara, taromāts
  see mt: fliexken
  see nl: lege flessen, statiegeldfles
  see pl: butelkomat
  see pt: embalagens, tara recuperável
  see ro: RetuRO, returnare ambalaje, returnare sticle
  see sk: obaly, PET fľaše
  see sv: pantburkar, pantflaskor, returförpackningar

deposit return:
  bg: депозитна система
  cs: zálohový systém, zálohy na PET
  da: pant, flaskepant
  de: ?Pfand, Pfandsystem, Flaschenpfand, Einwegpfand
  el: σύστημα επιστροφής εγγύησης
  en: deposit return, deposit scheme, bottle deposit
  es: SDDR, retorno de envases, depósito de envases
  et: pandisüsteem, pant, pandi
  fi: pantti, pullopantti, pullonpalautus
  fr: consigne, consigne des bouteilles
  ga: scéim taisce buidéal
  hr: povratna naknada, povrat boca
  hu: betétdíj, palackvisszaváltás, DRS
  it: vuoto a rendere
  lt: užstatas už tarą
  lv: depozīta sistēma
  mt: BCRS
  nl: statiegeld
  pl: system kaucyjny, kaucja za butelki
  pt: depósito de embalagens
  ro: garanție returnare, SGR
  sk: zálohy na fľaše
  sl: kavcija za plastenke
  sv: pant
  see: packaging waste, recycling

biowaste:
  bg: биоотпадъци
  cs: bioodpad
  da: madaffald, bioaffald
  de: Bioabfall, Biomüll
  el: βιοαπόβλητα, οργανικά απόβλητα
  en: biowaste, organic waste, food scraps
  es: biorresiduos, residuo orgánico, basura orgánica
  et: biojäätmed, biolagunevad jäätmed, toidujäätmed
  fi: biojäte, ruokajäte
  fr: biodéchets, déchets alimentaires
  ga: bithdhramhaíl, bithdhramhaíola, dramhaíl bhia
  hr: biootpad
  hu: biohulladék
  it: rifiuti organici, ?umido, rifiuto umido, ?organico
  lt: biologinės atliekos, maisto atliekos
  lv: bioloģiskie atkritumi
  mt: skart organiku, skart tal-ikel
  nl: gft, groente- fruit- en tuinafval
  pl: bioodpady, odpady bio, odpady kuchenne
  pt: biorresíduos, resíduos orgânicos, lixo orgânico
  ro: biodeșeuri, resturi alimentare
  sk: bioodpad
  sl: biološki odpadki, biološke smeti
  sv: matavfall, bioavfall, biologiskt avfall
  see: waste, composting, garden waste, food waste, recycling, compost, compost bin
  broader: waste
  see cs: hnědá popelnice
  see da: bioposer
  see de: Biotonne
  see el: καφέ κάδος
  see es: contenedor marrón
  see et: komposti
  see mt: borża bajda
  see nl: gft-bak
  see sk: hnedá nádoba
  see sv: matavfallspåse

landfill:
  bg: депо за отпадъци, сметище
  cs: skládka, skládka odpadu, skládek
  da: losseplads, deponi, deponere, affaldsdepot, deponeringsplads
  de: Deponie, Mülldeponie, Müllkippe
  el: χωματερή, ΧΥΤΑ, υγειονομική ταφή
  en: landfill, rubbish dump, landfill site, garbage dump
  es: vertedero, basurero, relleno sanitario
  et: prügila, prügimägi, prügimäe
  fi: kaatopaikka
  fr: décharge, enfouissement des déchets, décharge publique
  ga: láithreán líonta talún
  hr: odlagalište otpada, deponij, odlagališta, smetlište
  hu: hulladéklerakó, szeméttelep, szemétlerakó, hulladéklerakók
  it: discarica
  lt: sąvartynas
  lv: atkritumu poligons, izgāztuve
  mt: miżbla, landfill
  nl: stortplaats, vuilnisbelt, vuilstort
  pl: składowisko odpadów, wysypisko, wysypisko śmieci, składowisko
  pt: aterro sanitário, lixeira, ?aterros
  ro: groapă de gunoi, depozit de deșeuri, gropi de gunoi, rampă de gunoi
  sk: skládka odpadu, skládka, skládok
  sl: odlagališče odpadkov, deponija, odlagališče, smetišče
  sv: deponi, soptipp, deponera
  see: waste, contaminated site
  broader: waste management
  see bg: депо
  see hr: Jakuševec
  see lv: poligons
  see mt: Magħtab
  see nl: afvalberg

waste incineration:
  bg: изгаряне на отпадъци, инсинератор
  cs: spalovna, energetické využití odpadu, ZEVO, spaloven
  da: affaldsforbrænding, forbrændingsanlæg
  de: Müllverbrennung, Müllheizkraftwerk, Abfallverbrennung, Müllverbrennungsanlage, Verbrennungsanlage
  el: αποτέφρωση απορριμμάτων, καύση απορριμμάτων
  en: waste incineration, waste-to-energy, incinerator
  es: incineración de residuos, incineradora, valorización energética, quema de basuras, incineración de basuras
  et: jäätmepõletus
  fi: jätteenpoltto, jätevoimala
  fr: incinération des déchets, incinérateur, UVE, usine d'incinération
  ga: loscadh dramhaíola, loisceoir, loisceoirí, loisceora
  hr: spaljivanje otpada, spalionica otpada
  hu: hulladékégetés, hulladékégető
  it: incenerimento dei rifiuti, inceneritore, termovalorizzatore
  lt: atliekų deginimas
  lv: atkritumu sadedzināšana
  mt: inċinerazzjoni tal-iskart, inċineratur
  nl: afvalverbranding, verbrandingsoven, afvalenergiecentrale, vuilverbranding, afvaloven
  pl: spalarnia odpadów, spalanie odpadów, spalarnia, spalarnia śmieci
  pt: incineração de resíduos, incineradora, queima de resíduos
  ro: incinerarea deșeurilor, incinerator, ardere deșeuri
  sk: spaľovanie odpadu, spaľovňa
  sl: sežig odpadkov, sežigalnica, sežig smeti
  sv: avfallsförbränning, sopförbränning, kraftvärme från avfall, förbränningsanläggning
  see: waste, district heating
  broader: waste management

circular economy:
  bg: кръгова икономика
  cs: oběhové hospodářství, cirkulární ekonomika
  da: cirkulær økonomi, cirkulær
  de: Kreislaufwirtschaft
  el: κυκλική οικονομία
  en: circular economy, circularity
  es: economía circular
  et: ringmajandus
  fi: kiertotalous, kiertotalouden
  fr: économie circulaire
  ga: geilleagar ciorclach
  hr: kružno gospodarstvo, kružna ekonomija
  hu: körforgásos gazdaság
  it: economia circolare
  lt: žiedinė ekonomika
  lv: aprites ekonomika
  mt: ekonomija ċirkolari
  nl: circulaire economie, kringloopeconomie, circulair
  pl: gospodarka o obiegu zamkniętym, gospodarka cyrkularna, GOZ
  pt: economia circular
  ro: economie circulară
  sk: obehové hospodárstvo, cirkulárna ekonomika
  sl: krožno gospodarstvo
  sv: cirkulär ekonomi, cirkulär, cirkularitet
  see: recycling, sustainability, product reuse
  see de: Kreislaufwirtschaftsgesetz
  see et: taaskasutuskeskus
  see lv: lietu apmaiņa

product reuse:
  bg: повторна употреба на продукти
  cs: opětovné použití výrobků
  da: genbrug af materialer
  de: Wiederverwendung, Wiederverwenden
  el: επαναχρησιμοποίηση προϊόντων, επαναχρησιμοποίηση
  en: product reuse, ?reuse
  es: reutilización de productos
  et: korduskasutamine, korduskasutamise, korduskasutus
  fi: tuotteiden uudelleenkäyttö
  fr: réemploi des produits, réemploi
  ga: athúsáid táirgí, athúsáid
  hr: ponovna uporaba proizvoda
  hu: újrahasználat
  it: riuso dei prodotti
  lt: pakartotinis daiktų naudojimas
  lv: atkārtota izmantošana
  mt: użu mill-ġdid tal-prodotti
  nl: hergebruik van materialen, ?hergebruik
  pl: ponowne użycie produktów
  pt: reutilização de produtos
  ro: reutilizarea produselor
  sk: opätovné použitie výrobkov
  sl: ponovna uporaba izdelkov, ponovna uporaba
  sv: återbruk av material, återbruk
  see: circular economy, second-hand goods, second-hand shop, flea market
  broader: circular economy

illegal dumping:
  bg: незаконно сметище, нерегламентирано сметище, сметища край пътя
  cs: černá skládka, skládka v lese, černých skládek
  da: ulovlig affaldsdumpning, henkastet affald, skrald i naturen
  de: wilde Müllablagerung, illegale Müllentsorgung, Müll im Wald, wilder Müll, wilde Müllkippe
  el: παράνομη απόρριψη απορριμμάτων, παράνομη χωματερή
  en: illegal dumping, fly-tipping, dumped rubbish, flytipping
  es: vertido ilegal, vertedero ilegal, vertederos incontrolados, basura abandonada, escombrera ilegal, basura tirada
  et: ebaseaduslik prügi, prügi metsas
  fi: luvaton kaatopaikka
  fr: dépôt sauvage, décharge sauvage, déchets abandonnés
  ga: dumpáil mhídhleathach
  hr: divlje odlagalište, odbačeni otpad, ilegalno smetlište, divlji deponij
  hu: illegális hulladéklerakás, illegális szemétlerakó, illegális szemét
  it: discarica abusiva, abbandono di rifiuti, rifiuti abbandonati
  lt: nelegalus sąvartynas
  lv: nelegāla izgāztuve, piesārņošana ar atkritumiem
  mt: rimi illegali tal-iskart
  nl: illegale stort, sluikstort, afvaldumping, afval dumpen, bijplaatsingen
  pl: dzikie wysypisko, nielegalne wysypisko, dzikie wysypisko śmieci
  pt: deposição ilegal de resíduos, lixeira ilegal, lixo abandonado, despejo ilegal, entulho ilegal
  ro: depozitare ilegală de deșeuri, gunoi aruncat, gunoi abandonat, aruncare gunoi
  sk: čierna skládka, nelegálna skládka, čiernych skládok
  sl: divje odlagališče, črno odlagališče
  sv: olaglig dumpning, dumpade sopor
  see: waste, defect report, litter, litter pick
  see cs: nepořádek
  see da: affaldsindsamling i naturen

hazardous substances:
  bg: опасни вещества, опасни химикали
  cs: nebezpečné látky
  da: farlige stoffer, giftstoffer
  de: Gefahrstoffe, gefährliche Stoffe, Giftstoffe
  el: επικίνδυνες ουσίες
  en: hazardous substances, toxic substances, dangerous substances, toxic chemicals
  es: sustancias peligrosas, sustancias tóxicas, productos tóxicos
  et: ohtlikud ained
  fi: vaaralliset aineet
  fr: substances dangereuses, produits dangereux
  ga: substaintí guaiseacha
  hr: opasne tvari
  hu: veszélyes anyag, veszélyes anyagok
  it: sostanze pericolose, sostanze tossiche, sostanze chimiche pericolose
  lt: pavojingos medžiagos
  lv: bīstamas vielas
  mt: sustanzi perikolużi
  nl: gevaarlijke stoffen, giftige stoffen
  pl: substancje niebezpieczne
  pt: substâncias perigosas, substância tóxica, produtos tóxicos, produtos perigosos
  ro: substanțe periculoase, substanță toxică
  sk: nebezpečné látky
  sl: nevarne snovi
  sv: farliga ämnen, giftiga ämnen
  see: chemical industry, pollution, poisoning, REACH regulation
  see fi: myrkyllinen, myrkyllisen

REACH regulation:
  bg: регламент REACH
  cs: nařízení REACH
  da: REACH-forordningen
  de: REACH-Verordnung
  el: κανονισμός REACH
  en: REACH regulation
  es: reglamento REACH, REACH
  et: REACH-määrus
  fi: REACH-asetus
  fr: règlement REACH, REACH
  ga: rialachán REACH
  hr: uredba REACH
  hu: REACH-rendelet
  it: regolamento REACH, REACH
  lt: REACH reglamentas
  lv: REACH regula
  mt: regolament REACH
  nl: REACH-verordening
  pl: rozporządzenie REACH
  pt: regulamento REACH, REACH
  ro: regulamentul REACH, REACH
  sk: nariadenie REACH
  sl: uredba REACH
  sv: Reach-förordningen
  see: hazardous substances, chemical industry
  broader: EU regulation

PFAS:
  bg: ПФАС, вечни химикали
  cs: PFAS, věčné chemikálie
  da: PFAS, evighedskemikalier
  de: PFAS, Ewigkeitschemikalien
  el: PFAS, παντοτινά χημικά
  en: PFAS, forever chemicals
  es: PFAS, contaminantes eternos
  et: PFAS, igavesed kemikaalid
  fi: PFAS, ikuisuuskemikaalit
  fr: PFAS, polluants éternels, perfluorés
  ga: PFAS
  hr: PFAS, vječne kemikalije
  hu: PFAS, örök vegyi anyagok
  it: PFAS, inquinanti eterni
  lt: PFAS, amžinieji chemikalai
  lv: PFAS, mūžīgās ķimikālijas
  mt: PFAS
  nl: PFAS, eeuwige chemicaliën
  pl: PFAS, wieczne chemikalia
  pt: PFAS, químicos eternos
  ro: PFAS, substanțe chimice eterne
  sk: PFAS, večné chemikálie
  sl: PFAS, večne kemikalije
  sv: PFAS, evighetskemikalier
  see: chemical industry, drinking water
  broader: hazardous substances

heavy metals:
  bg: тежки метали
  cs: těžké kovy
  da: tungmetaller
  de: Schwermetalle
  el: βαρέα μέταλλα
  en: heavy metals
  es: metales pesados
  et: raskmetallid
  fi: raskasmetallit
  fr: métaux lourds
  ga: miotail throma
  hr: teški metali
  hu: nehézfém, nehézfémek
  it: metalli pesanti
  lt: sunkieji metalai
  lv: smagie metāli
  mt: metalli tqal
  nl: zware metalen
  pl: metale ciężkie
  pt: metais pesados, metal pesado
  ro: metale grele, metal greu
  sk: ťažké kovy
  sl: težke kovine
  sv: tungmetaller
  see: pollution, lead metal, mercury, cadmium, contaminated site, arsenic
  see en: lead pollution
  broader: hazardous substances

contaminated site:
  bg: замърсени терени, замърсена почва
  cs: kontaminované místo, stará ekologická zátěž
  da: forurenet jord, jordforurening, forurenet grund
  de: Altlasten, Altlastenkataster, Bodenverunreinigung, kontaminierter Boden, Bodenbelastung
  el: ρυπασμένος χώρος, ρύπανση εδάφους
  en: contaminated site, contaminated land, soil pollution, polluted soil
  es: suelo contaminado, suelos contaminados, terreno contaminado
  et: saastunud pinnas, jääkreostus
  fi: pilaantunut maa, maaperän pilaantuminen
  fr: sites et sols pollués, sol pollué, friche polluée, pollution des sols
  ga: talamh éillithe
  hr: onečišćeno tlo, onečišćena lokacija
  hu: szennyezett terület, talajszennyezés
  it: siti contaminati, sito contaminato, terreno inquinato, siti inquinati, siti da bonificare
  lt: užterštos teritorijos, užterštas dirvožemis
  lv: piesārņota vieta, piesārņota augsne
  mt: sit ikkontaminat, art ikkontaminata
  nl: bodemverontreiniging, vervuilde grond, bodemvervuiling, verontreinigde grond
  pl: tereny zanieczyszczone, skażona gleba, skażone tereny
  pt: solos contaminados, local contaminado, terreno contaminado
  ro: situri contaminate, sol contaminat, sol poluat
  sk: environmentálna záťaž, kontaminovaná pôda
  sl: onesnažena tla
  sv: förorenad mark, förorenade områden
  see: pollution, soil, landfill, soil remediation, heavy metals, brownfield
  broader: pollution
  see fr: BASOL
  see sv: EBH

asbestos:
  bg: азбест, етернит
  cs: azbest, eternit
  da: asbest
  de: Asbest
  el: αμίαντος
  en: asbestos
  es: amianto, uralita
  et: asbest, eterniit, asbesti, eterniidi
  fi: asbesti
  fr: amiante
  ga: aispeist
  hr: azbest, salonit ploče
  hu: azbeszt
  it: amianto, eternit
  lt: asbestas
  lv: azbests
  mt: asbestos
  nl: asbest
  pl: azbest, eternit
  pt: amianto, lusalite
  ro: azbest, plăci de azbest, azbociment
  sk: azbest, eternit
  sl: azbest, salonitne plošče
  sv: asbest
  see: hazardous substances, renovation, demolition, asbestos removal
  broader: hazardous substances
  see de: Asbestdach, Asbestdächer
  see es: fibrocemento, tejados de uralita
  see fr: diagnostic amiante
  see hr: azbestni krov
  see lt: šiferis
  see lv: šīferis
  see nl: asbestdaken
  see pl: dachy azbestowe
  see pt: fibrocimento
  see sl: azbestna streha

asbestos removal:
  bg: премахване на азбест
  cs: likvidace azbestu
  da: asbestsanering
  de: Asbestsanierung
  el: αφαίρεση αμιάντου
  en: asbestos removal
  es: retirada de amianto
  et: asbesti eemaldamine
  fi: asbestipurku
  fr: désamiantage
  ga: baint aispeiste
  hr: uklanjanje azbesta
  hu: azbesztmentesítés
  it: rimozione amianto, smaltimento amianto
  lt: asbesto šalinimas
  lv: azbesta demontāža
  mt: tneħħija tal-asbestos
  nl: asbestsanering
  pl: usuwanie azbestu
  pt: remoção de amianto
  ro: îndepărtarea azbestului
  sk: likvidácia azbestu
  sl: odstranjevanje azbesta
  sv: asbestsanering
  see: asbestos, renovation

radiation:
  bg: радиация, радиоактивност, радиоактивен, облъчване, радиоактивни
  cs: záření, radioaktivita, radioaktivní
  da: stråling, radioaktivitet, radioaktiv
  de: Strahlung, Radioaktivität, radioaktiv, Strahlenbelastung
  el: ραδιενέργεια, ιονίζουσα ακτινοβολία
  en: radiation, radioactivity, gamma dose rate
  es: radiactividad, radiación ionizante, radiaciones
  et: kiirgus, radioaktiivsus
  fi: säteily, radioaktiivisuus, radioaktiivinen, radioaktiivisuuden
  fr: radioactivité, rayonnements ionisants, radioactif, radiations
  ga: radaíocht, radaighníomhaíocht, radaíochta, radaighníomhaíochta
  hr: zračenje, radioaktivnost, radioaktivan
  hu: sugárzás, radioaktivitás, radioaktív, sugárzásmérés
  it: radioattività, radiazioni ionizzanti, radioattivo, radiazioni
  lt: jonizuojančioji spinduliuotė, radioaktyvumas, radiacija
  lv: radiācija, radioaktivitāte, jonizējošais starojums
  mt: radjazzjoni, radjuattività
  nl: straling, radioactiviteit, radioactief, stralingsmeting
  pl: promieniowanie jonizujące, radioaktywność, promieniowanie, radioaktywny, radiacja
  pt: radioatividade, radiação ionizante, radiação
  ro: radioactivitate, radiații
  sk: žiarenie, rádioaktivita, rádioaktívny
  sl: sevanje, radioaktivnost, radioaktiven, jedrsko sevanje
  sv: strålning, radioaktivitet, radioaktiv
  see: nuclear energy, electromagnetic field, radiation protection, radon
  see fi: STUK

radiation protection:
  bg: радиационна защита
  cs: radiační ochrana
  da: strålebeskyttelse
  de: Strahlenschutz
  el: ακτινοπροστασία
  en: radiation protection
  es: protección radiológica
  et: kiirguskaitse
  fi: säteilyturvallisuus
  fr: radioprotection
  ga: cosaint ar radaíocht
  hr: zaštita od zračenja
  hu: sugárvédelem, sugárvédelmi
  it: radioprotezione
  lt: radiacinė sauga
  lv: radiācijas drošība
  mt: protezzjoni mir-radjazzjoni
  nl: stralingsbescherming
  pl: ochrona radiologiczna
  pt: proteção radiológica
  ro: radioprotecție
  sk: radiačná ochrana
  sl: varstvo pred sevanji
  sv: strålskydd, strålsäkerhet
  see: radiation, nuclear emergency, radon

electromagnetic field:
  bg: електромагнитно поле, електросмог
  cs: elektromagnetické pole, elektrosmog
  da: elektromagnetisk felt, mobilstråling
  de: elektromagnetisches Feld, Elektrosmog, Mobilfunkstrahlung
  el: ηλεκτρομαγνητικό πεδίο, ηλεκτρομαγνητική ακτινοβολία
  en: electromagnetic field, EMF, mobile phone radiation
  es: campo electromagnético, contaminación electromagnética, ondas electromagnéticas, radiación electromagnética
  et: elektromagnetväli
  fi: sähkömagneettinen kenttä
  fr: champ électromagnétique, ondes électromagnétiques, ?ondes
  ga: réimse leictreamaighnéadach
  hr: elektromagnetsko polje, neionizirajuće zračenje
  hu: elektromágneses tér, elektroszmog
  it: campi elettromagnetici, elettrosmog, onde elettromagnetiche, elettromagnetismo
  lt: elektromagnetinis laukas
  lv: elektromagnētiskais lauks
  mt: kamp elettromanjetiku
  nl: elektromagnetisch veld, zendmaststraling
  pl: pole elektromagnetyczne, PEM
  pt: campo eletromagnético, radiação eletromagnética, ondas eletromagnéticas, radiações eletromagnéticas
  ro: câmp electromagnetic, radiații electromagnetice
  sk: elektromagnetické pole, elektrosmog
  sl: elektromagnetno sevanje, elektromagnetno polje, elektrosmog
  sv: elektromagnetiskt fält, elektromagnetiska fält
  see: radiation
  see bg: 5G излъчване
  see cs: záření 5G
  see fr: électrosensibilité
  see hr: 5G zračenje
  see pl: promieniowanie 5G
  see sk: žiarenie 5G
  see sl: sevanje 5G

noise:
  bg: шум, шумово замърсяване, шумен, шумни
  cs: hluk, hlukové znečištění, hlučnost, hlukový
  da: støj, larm, støjgener
  de: Lärm, Lärmbelästigung, Umgebungslärm
  el: θόρυβος, ηχορύπανση, φασαρία
  en: noise, noise pollution, noise level, noisy
  es: ruido, contaminación acústica, molestias por ruido, acústico
  et: müra, lärm, müratase
  fi: melu, meluhaitta, häiritsevä melu, melutaso
  fr: bruit, pollution sonore, nuisances sonores
  ga: torann, truailliú torainn, fothram, callán, calláin
  hr: buka, bučan
  hu: zaj, zajszennyezés, lárma
  it: rumore, inquinamento acustico, rumori molesti, acustico
  lt: triukšmas
  lv: troksnis
  mt: storbju, tniġġis akustiku, ħsejjes
  nl: geluidsoverlast, lawaai, geluidhinder, geluidsniveau, omgevingslawaai, geluidshinder
  pl: hałas, poziom hałasu
  pt: ruído, poluição sonora, barulho
  ro: zgomot, poluare fonică, gălăgie
  sk: hluk, hlučnosť, hlukový
  sl: hrup, hrupnost
  sv: buller, oljud, ljudnivå
  see: noise map, road noise, noise measurement, noise protection, decibel, environment, pollution, noise complaint
  see cs: hlasitý
  see da: larmende naboer
  see es: ruido de vecinos
  see fi: meluselvitys, meluaminen, äänekäs naapuri
  see hu: hangos szomszéd, csendrendelet
  see mt: ħoss għoli
  see nl: burenlawaai
  see pl: głośno
  see pt: vizinhos barulhentos
  see ro: vecini gălăgioși
  see sl: glasen
  see sv: störande grannar

noise measurement:
  bg: измерване на шума
  cs: měření hluku
  da: støjmåling
  de: Lärmmessung
  el: μέτρηση θορύβου
  en: noise measurement
  es: medición de ruido
  et: mürataseme mõõtmine
  fi: melumittaus
  fr: mesure du bruit
  ga: tomhas torainn
  hr: mjerenje buke
  hu: zajmérés
  it: misurazione del rumore
  lt: triukšmo matavimas
  lv: trokšņa mērījumi
  mt: kejl tal-istorbju
  nl: geluidsmeting, geluid meten
  pl: pomiar hałasu
  pt: medição de ruído
  ro: măsurarea zgomotului
  sk: meranie hluku
  sl: meritve hrupa
  sv: bullermätning
  see: noise, noise sensor, noise map, road noise, noise complaint, disturbance of the peace
  broader: environmental monitoring

noise protection:
  bg: защита от шум
  cs: ochrana proti hluku
  da: støjbekæmpelse
  de: Lärmschutz
  el: ηχοπροστασία
  en: noise protection, noise abatement
  es: protección contra el ruido
  et: müratõrje
  fi: meluntorjunta
  fr: lutte contre le bruit
  ga: laghdú torainn
  hr: zaštita od buke
  hu: zajvédelem
  it: protezione dal rumore
  lt: apsauga nuo triukšmo
  lv: aizsardzība pret troksni
  mt: protezzjoni mill-istorbju
  nl: geluidbestrijding
  pl: ochrona przed hałasem
  pt: proteção contra o ruído
  ro: protecție împotriva zgomotului
  sk: ochrana pred hlukom
  sl: varstvo pred hrupom
  sv: bullerskydd
  see: noise, noise barrier, noise action plan

noise complaint:
  bg: жалба за шум
  cs: stížnost na hluk
  da: støjklage
  de: Lärmbeschwerden, Ruhestörung
  el: καταγγελία για θόρυβο
  en: noise complaint
  es: quejas por ruido
  et: mürakaebus
  fi: meluvalitus
  fr: plainte pour bruit
  ga: gearán torainn
  hr: pritužba na buku
  hu: zajpanasz
  it: esposto per rumore
  lt: skundas dėl triukšmo
  lv: sūdzība par troksni
  mt: ilment dwar storbju
  nl: geluidsklacht
  pl: skarga na hałas
  pt: queixa de ruído
  ro: reclamație de zgomot
  sk: sťažnosť na hluk
  sl: pritožba zaradi hrupa
  sv: bullerklagomål
  see: noise, complaint, noise map, road noise, noise measurement, disturbance of the peace
  broader: complaint

odour:
  bg: миризма, неприятни миризми, мирише, смрад, воня
  cs: zápach, smrad, zápachy
  da: lugt, lugtgener, dårlig lugt, stank
  de: Geruchsbelästigung, Geruch, Gestank, stinken
  el: οσμή, δυσοσμία, μυρωδιές
  en: odour, smell, odor, bad smell
  es: olor, malos olores
  et: lõhnahäiring, ebameeldiv lõhn, hais, lõhn
  fi: haju, hajuhaitta, paha haju, löyhkä
  fr: odeur, nuisances olfactives, mauvaises odeurs
  ga: boladh, bréantas, drochbholadh, bréantais
  hr: neugodni mirisi, miris, smrad, smrdi, neugodan miris
  hu: szag, bűz, szaghatás, büdös
  it: odori, molestie olfattive, cattivi odori, puzza
  lt: kvapas, nemalonūs kvapai, smarvė
  lv: smakas, nepatīkama smaka, smird
  mt: riħa, irwejjaħ, intiena
  nl: geurhinder, stank, geuroverlast, geur, stinken, geurhinderklacht
  pl: odór, uciążliwość zapachowa, smród, zapach, zapachu
  pt: odor, maus cheiros, ?cheiro, mau cheiro
  ro: miros, mirosuri neplăcute, mirosuri, miros urât
  sk: zápach, smrad, zápachu
  sl: smrad, neprijetne vonjave, smrdi, vonj
  sv: lukt, luktstörning, dålig lukt, stank
  see: air quality, pollution

light pollution:
  bg: светлинно замърсяване
  cs: světelné znečištění
  da: lysforurening
  de: Lichtverschmutzung
  el: φωτορύπανση
  en: light pollution
  es: contaminación lumínica
  et: valgusreostus
  fi: valosaaste
  fr: pollution lumineuse
  ga: truailliú solais
  hr: svjetlosno onečišćenje
  hu: fényszennyezés
  it: inquinamento luminoso
  lt: šviesos tarša, šviesinė tarša
  lv: gaismas piesārņojums
  mt: tniġġis tad-dawl
  nl: lichtvervuiling, lichthinder
  pl: zanieczyszczenie światłem
  pt: poluição luminosa
  ro: poluare luminoasă
  sk: svetelné znečistenie
  sl: svetlobno onesnaževanje
  sv: ljusförorening
  see: pollution, street lighting
  see en: night sky
  broader: pollution

nature:
  bg: природа, природен, природни
  cs: příroda, přírodní
  da: natur
  de: Natur, naturnah
  el: φύση, φυσικό περιβάλλον
  en: nature, natural environment, wild nature
  es: naturaleza, medio natural, ?natural
  et: loodus, looduslik
  fi: luonto, luonnon
  fr: nature, milieu naturel
  ga: nádúr, dúlra, nádúrtha, nádúir
  hr: priroda, prirodni
  hu: természet, természeti, természetes
  it: natura, ambiente naturale, ?naturale, naturalistico
  lt: gamta, gamtinis
  lv: daba, dabisks
  mt: natura, naturali
  nl: natuur
  pl: przyroda, natura, przyrodniczy
  pt: natureza, ?natural, meio natural
  ro: natură, ?natural
  sk: príroda, prírodný
  sl: narava, naravni
  sv: natur
  see: environment, nature conservation, biodiversity
  see da: naturområde
  see et: loodusmaastik
  see fi: luontokohde, luontokohteen
  see sl: naravoslovje
  see sv: naturområde

nature conservation:
  bg: защита на природата, опазване на природата
  cs: ochrana přírody
  da: naturbeskyttelse, naturfredning, naturpleje
  de: Naturschutz
  el: προστασία της φύσης
  en: nature conservation, nature protection
  es: conservación de la naturaleza, protección de la naturaleza, proteger la naturaleza
  et: looduskaitse
  fi: luonnonsuojelu, luonnonhoito, luonnonhoidon
  fr: protection de la nature, conservation de la nature
  ga: caomhnú an dúlra
  hr: zaštita prirode
  hu: természetvédelem, természetvédelmi
  it: protezione della natura, conservazione della natura, tutela della natura, salvaguardia della natura
  lt: gamtosauga, gamtos apsauga
  lv: dabas aizsardzība
  mt: konservazzjoni tan-natura, ħarsien tan-natura
  nl: natuurbescherming, natuurbehoud, natuurbeheer
  pl: ochrona przyrody
  pt: conservação da natureza, proteção da natureza
  ro: conservarea naturii, protecția naturii
  sk: ochrana prírody
  sl: varstvo narave, ohranjanje narave
  sv: naturvård, naturskydd
  see: nature, protected area, biodiversity, nature reserve
  broader: environmental protection
  see da: Danmarks Naturfredningsforening, fredning
  see de: Landschaftspflege, NABU
  see fi: luonnonsuojeluliitto
  see fr: conservatoire d'espaces naturels
  see hu: természetvédő
  see nl: Natuurmonumenten, natuurorganisatie
  see sv: naturskyddsföreningen

protected area:
  bg: защитена територия, защитена зона
  cs: chráněné území
  da: fredet område, fredede områder, beskyttet natur
  de: Schutzgebiet
  el: προστατευόμενη περιοχή
  en: protected area
  es: espacio protegido, área protegida, espacios naturales, parajes protegidos
  et: kaitseala, hoiuala
  fi: suojelualue
  fr: aire protégée, espace protégé
  ga: limistéar cosanta, limistéir chosanta
  hr: zaštićeno područje
  hu: védett terület, védett területek
  it: area protetta
  lt: saugoma teritorija
  lv: aizsargājama teritorija
  mt: żona protetta
  nl: beschermd gebied
  pl: obszar chroniony
  pt: área protegida
  ro: arie protejată, arii protejate
  sk: chránené územie, chránená oblasť
  sl: zavarovano območje
  sv: skyddat område, naturskyddsområde, skyddad natur
  see: nature reserve, national park, Natura 2000, nature conservation, habitat, protected landscape
  see da: §3-område
  see el: NATURA
  see fr: ZNIEFF
  see mt: Natura Trust
  see pl: użytki ekologiczne
  see ro: ANANP
  see sl: naravni park

protected landscape:
  bg: защитена местност
  cs: chráněná krajinná oblast, CHKO
  da: beskyttet landskab
  de: Landschaftsschutzgebiet
  el: προστατευόμενο τοπίο
  en: protected landscape
  es: paisaje protegido
  et: maastikukaitseala
  fi: maisemansuojelualue
  fr: paysage protégé
  ga: tírdhreach cosanta
  hr: značajni krajobraz
  hu: tájvédelmi körzet
  it: paesaggio protetto
  lt: kraštovaizdžio draustinis
  lv: aizsargājamo ainavu apvidus
  mt: pajsaġġ protett
  nl: beschermd landschap
  pl: obszar chronionego krajobrazu
  pt: paisagem protegida
  ro: peisaj protejat
  sk: chránená krajinná oblasť, CHKO
  sl: krajinski park
  sv: landskapsskyddsområde
  see: protected area, landscape, nature park, national park, biosphere reserve
  broader: protected area

nature reserve:
  bg: резерват
  cs: přírodní rezervace
  da: naturreservat
  de: Naturschutzgebiet, Naturschutzfläche
  el: φυσικό καταφύγιο
  en: nature reserve
  es: reserva natural
  et: looduskaitseala
  fi: luonnonsuojelualue, luonnonpuisto
  fr: réserve naturelle
  ga: anaclann dúlra, tearmann dúlra
  hr: rezervat prirode, rezervat
  hu: természetvédelmi terület, természetvédelmi területek
  it: riserva naturale, oasi naturale
  lt: draustinis, rezervatas
  lv: dabas liegums, dabas rezervāts
  mt: riżerva naturali
  nl: natuurreservaat, natuurgebied
  pl: rezerwat przyrody, rezerwat
  pt: reserva natural, reservas naturais
  ro: rezervație naturală, rezervații naturale
  sk: prírodná rezervácia, rezervácia prírodná
  sl: naravni rezervat, rezervat
  sv: naturreservat, naturreservaten, reservat
  see: protected area, national park, nature conservation, Natura 2000
  broader: protected area

national park:
  bg: национален парк, национални паркове
  cs: národní park
  da: nationalpark
  de: Nationalpark
  el: εθνικός δρυμός, εθνικό πάρκο
  en: national park
  es: parque nacional
  et: rahvuspark, rahvuspargid
  fi: kansallispuisto
  fr: parc national
  ga: páirc náisiúnta, páirceanna náisiúnta
  hr: nacionalni park
  hu: nemzeti park, nemzeti parkok
  it: parco nazionale
  lt: nacionalinis parkas
  lv: nacionālais parks, nacionālie parki
  mt: park nazzjonali, parks nazzjonali
  nl: nationaal park
  pl: park narodowy
  pt: parque nacional, parques nacionais
  ro: parc național, parcuri naționale
  sk: národný park
  sl: narodni park
  sv: nationalpark
  see: protected area, nature, nature park, biosphere reserve, protected landscape, nature reserve
  broader: protected area
  see bg: Рила, Пирин
  see cs: KRNAP
  see fi: Metsähallitus
  see fr: PNR
  see hr: Plitvička jezera, Krka
  see mt: Majjistral
  see pt: Gerês
  see ro: Delta Dunării
  see sk: TANAP
  see sl: Triglavski narodni park, TNP

biodiversity:
  bg: биологично разнообразие, биоразнообразие
  cs: biodiverzita, biologická rozmanitost
  da: biodiversitet, artsrigdom, biologisk mangfoldighed
  de: Biodiversität, Artenvielfalt, biologische Vielfalt
  el: βιοποικιλότητα
  en: biodiversity
  es: biodiversidad, diversidad biológica
  et: elurikkus, bioloogiline mitmekesisus
  fi: luonnon monimuotoisuus, biodiversiteetti
  fr: biodiversité
  ga: bithéagsúlacht
  hr: bioraznolikost, biološka raznolikost
  hu: biodiverzitás, biológiai sokféleség
  it: biodiversità
  lt: biologinė įvairovė
  lv: bioloģiskā daudzveidība, biodaudzveidība
  mt: bijodiversità
  nl: biodiversiteit, soortenrijkdom, biologische diversiteit
  pl: różnorodność biologiczna, bioróżnorodność
  pt: biodiversidade
  ro: biodiversitate
  sk: biodiverzita, biologická rozmanitosť
  sl: biotska raznovrstnost, biodiverziteta
  sv: biologisk mångfald, biodiversitet, artrikedom
  see: nature, species, habitat, ecosystem, species occurrence, nature conservation, habitat map
  see da: vild natur

species:
  bg: биологичен вид, видове животни, видове растения
  cs: živočišný druh, druhy zvířat, druhy rostlin
  da: dyreart, arter
  de: Tierart, ?Arten
  el: ?είδος, είδη φυτών, είδη ζώων
  en: species
  es: ?especie, especies
  et: ?liik, liigid
  fi: eliölaji, eläinlajit, lajit
  fr: ?espèce
  ga: speiceas, speicis
  hr: ?vrsta, životinjske vrste, biljne vrste, vrste životinja
  hu: ?faj, állatfaj
  it: ?specie, specie animali
  lt: ?rūšis, augalų rūšys, gyvūnų rūšys
  lv: ?suga, augu sugas, dzīvnieku sugas
  mt: speċi
  nl: diersoort, ?soorten
  pl: ?gatunek, gatunki, gatunki roślin, gatunki zwierząt
  pt: ?espécie, espécies
  ro: ?specie
  sk: ?druh, živočíšne druhy, druhy rastlín
  sl: ?vrsta, živalske vrste, rastlinske vrste
  sv: djurarter, arter
  see: biodiversity, endangered species, protected species, species occurrence, wildlife, plant, red list, species protection
  see hu: védett állatok
  see nl: flora- en faunawet
  see pt: animais em extinção

species protection:
  bg: опазване на видовете
  cs: druhová ochrana
  da: artsbeskyttelse
  de: Artenschutz
  el: προστασία ειδών
  en: species protection, species conservation
  es: protección de especies
  et: liigikaitse
  fi: lajisuojelu
  fr: protection des espèces
  ga: cosaint speiceas
  hr: zaštita vrsta
  hu: fajvédelem
  it: tutela delle specie
  lt: rūšių apsauga
  lv: sugu aizsardzība
  mt: protezzjoni tal-ispeċi
  nl: soortenbescherming
  pl: ochrona gatunkowa
  pt: proteção de espécies
  ro: protecția speciilor
  sk: druhová ochrana
  sl: varstvo vrst
  sv: artskydd
  see: species, protected species, nature conservation, red list, endangered species, species occurrence
  broader: nature conservation

red list:
  bg: Червена книга
  cs: červený seznam
  da: rødliste
  de: Rote Liste
  el: κόκκινος κατάλογος
  en: red list
  es: lista roja
  et: punane nimestik
  fi: punainen lista
  fr: liste rouge
  ga: liosta dearg
  hr: crveni popis
  hu: vörös lista
  it: lista rossa
  lt: raudonoji knyga
  lv: sarkanā grāmata
  mt: lista ħamra
  nl: rode lijst
  pl: czerwona księga, czerwona lista
  pt: lista vermelha
  ro: lista roșie
  sk: červený zoznam
  sl: rdeči seznam
  sv: rödlista
  see: species, endangered species, protected species, species occurrence, species protection

species occurrence:
  bg: разпространение на видовете
  cs: výskyt druhů
  da: artsfund
  de: Artenvorkommen
  el: εξάπλωση ειδών
  en: species occurrence, species distribution
  es: distribución de especies
  et: liikide levik
  fi: lajihavainnot
  fr: répartition des espèces
  ga: dáileadh speiceas
  hr: rasprostranjenost vrsta
  hu: fajok elterjedése
  it: distribuzione delle specie
  lt: rūšių paplitimas
  lv: sugu izplatība
  mt: distribuzzjoni tal-ispeċi
  nl: soortenverspreiding
  pl: występowanie gatunków
  pt: distribuição de espécies
  ro: distribuția speciilor
  sk: výskyt druhov
  sl: razširjenost vrst
  sv: artobservation
  see: species, sighting, protected species, red list, endangered species, species protection, biodiversity

invasive species:
  bg: инвазивни видове
  cs: invazní druh, invazní druhy
  da: invasiv art, invasive arter
  de: invasive Arten, Neophyten, gebietsfremde Arten
  el: χωροκατακτητικά είδη, ξενικά είδη
  en: invasive species, alien species, invasive plants
  es: especie invasora, especies exóticas invasoras
  et: invasiivne võõrliik, võõrliigid, võõrliik
  fi: vieraslaji, haitallinen vieraslaji
  fr: espèce invasive, espèces exotiques envahissantes, plante invasive
  ga: speicis ionracha
  hr: invazivna vrsta, invazivne strane vrste
  hu: inváziós faj, özönfaj, özönnövény
  it: specie invasive, specie aliene
  lt: invazinės rūšys, invazinė rūšis
  lv: invazīva suga, invazīvās sugas
  mt: speċi invażivi
  nl: invasieve exoten, exoten, invasieve soort
  pl: gatunki inwazyjne, gatunki obce
  pt: espécies invasoras, espécie exótica
  ro: specii invazive
  sk: invázne druhy, invázny druh
  sl: invazivne vrste, tujerodne vrste
  sv: invasiva arter, främmande arter, invasiv
  see: species, biodiversity, giant hogweed, knotweed, Asian hornet
  see da: mårhund
  see es: cotorra argentina
  see fi: lupiini, jättipalsami
  see hu: selyemkóró
  see it: granchio blu, cimice asiatica
  see pt: acácias

habitat:
  bg: местообитание, биотоп
  cs: biotop, stanoviště
  da: levested, naturtype, biotop
  de: Lebensraum, Biotop
  el: οικότοπος, βιότοπος
  en: habitat, biotope
  es: hábitat, biotopo
  et: elupaik, biotoop, elupaigad
  fi: elinympäristö, luontotyyppi, biotooppi
  fr: habitat naturel, biotope
  ga: gnáthóg, gnáthóige, gnáthóga
  hr: stanište, biotop
  hu: élőhely, biotóp
  it: habitat, biotopo
  lt: buveinė, biotopas
  lv: biotops, dzīvotne
  mt: ħabitat
  nl: leefgebied, habitat, biotoop
  pl: siedlisko przyrodnicze, biotop
  pt: habitat, biótopo
  ro: habitat, biotop
  sk: biotop, prírodný biotop
  sl: habitat, biotop, habitatni tip
  sv: livsmiljö, naturtyp, biotop
  see: biodiversity, ecosystem, protected area
  see bg: ареал
  see de: Biotopkartierung

ecosystem:
  bg: ?екосистема
  cs: ?ekosystém
  da: ?økosystem
  de: ?Ökosystem, ökologisches System
  el: ?οικοσύστημα
  en: ?ecosystem
  es: ?ecosistema
  et: ?ökosüsteem
  fi: ?ekosysteemi
  fr: ?écosystème
  ga: ?éiceachóras, ?éiceachórais
  hr: ?ekosustav
  hu: ?ökoszisztéma
  it: ?ecosistema
  lt: ?ekosistema
  lv: ?ekosistēma
  mt: ?ekosistema
  nl: ?ecosysteem, ecologisch systeem
  pl: ?ekosystem, ekosystemy
  pt: ?ecossistema
  ro: ?ecosistem
  sk: ?ekosystém
  sl: ?ekosistem
  sv: ?ekosystem, ekologiskt system
  see: habitat, nature, ecology, ecosystem services, biodiversity

ecology:
  bg: екология
  cs: ekologie
  da: ?økologi
  de: Ökologie
  el: οικολογία, οικολογικός
  en: ecology
  es: ecología
  et: ökoloogia, ökoloogiline, ökoloogilise
  fi: ekologia
  fr: écologie
  ga: éiceolaíocht, éiceolaíochta
  hr: ekologija
  hu: ökológia
  it: ecologia
  lt: ekologija, ekologinis
  lv: ekoloģija, ekoloģisks
  mt: ekoloġija
  nl: ecologie
  pl: ekologia
  pt: ecologia
  ro: ecologie
  sk: ekológia, ekológií
  sl: ekologija
  sv: ekologi
  see: ecosystem, nature, environment, ecosystem services
  broader: biology

ecosystem services:
  bg: екосистемни услуги
  cs: ekosystémové služby
  da: økosystemtjenester
  de: Ökosystemleistungen
  el: οικοσυστημικές υπηρεσίες
  en: ecosystem services
  es: servicios ecosistémicos
  et: ökosüsteemiteenused
  fi: ekosysteemipalvelut
  fr: services écosystémiques
  ga: seirbhísí éiceachórais
  hr: usluge ekosustava
  hu: ökoszisztéma-szolgáltatások
  it: servizi ecosistemici
  lt: ekosisteminės paslaugos
  lv: ekosistēmu pakalpojumi
  mt: servizzi tal-ekosistema
  nl: ecosysteemdiensten
  pl: usługi ekosystemowe
  pt: serviços dos ecossistemas
  ro: servicii ecosistemice
  sk: ekosystémové služby
  sl: ekosistemske storitve
  sv: ekosystemtjänster
  see: ecosystem, ecology

nature restoration:
  bg: възстановяване на природата
  cs: obnova přírody, revitalizace krajiny, renaturace
  da: naturgenopretning
  de: Renaturierung, Wiederherstellung der Natur
  el: αποκατάσταση της φύσης
  en: nature restoration, rewilding, ecological restoration
  es: restauración ecológica, restauración de la naturaleza
  et: looduse taastamine, looduse taastamise
  fi: luonnon ennallistaminen, ennallistaminen, ennallistamisen
  fr: restauration de la nature, restauration écologique, renaturation
  ga: athchóiriú an dúlra
  hr: obnova prirode
  hu: természet-helyreállítás, élőhely-rekonstrukció
  it: ripristino della natura, rinaturazione
  lt: gamtos atkūrimas
  lv: dabas atjaunošana
  mt: restawr tan-natura
  nl: natuurherstel
  pl: odbudowa zasobów przyrodniczych, renaturyzacja
  pt: restauro da natureza, restauro ecológico
  ro: restaurarea naturii, renaturare
  sk: obnova prírody, revitalizácia krajiny
  sl: obnova narave, renaturacija
  sv: naturrestaurering, restaurering av natur
  see: nature conservation, biodiversity, afforestation
  see de: Ausgleichsfläche
  broader: nature conservation

wetland:
  bg: влажна зона
  cs: mokřad
  da: vådområde
  de: Feuchtgebiet
  el: υγρότοπος, υγροβιότοπος
  en: wetland
  es: humedal
  et: märgala
  fi: kosteikko
  fr: zone humide
  ga: bogach, bogaigh
  hr: močvara, vlažno stanište
  hu: vizes élőhely
  it: zona umida
  lt: šlapynė
  lv: mitrājs
  mt: art mistagħdra
  nl: wetland, drasland
  pl: mokradło, mokradeł
  pt: zona húmida
  ro: zonă umedă
  sk: mokraď
  sl: mokrišče
  sv: våtmark
  see: habitat, nature, bog, marsh, peat, salt marsh
  broader: habitat
  see da: tørvejord, kær
  see fi: suot, suon
  see mt: għadajjar
  see ro: deltă

wildlife:
  bg: диви животни, фауна
  cs: živočichové, fauna, zvěř
  da: dyreliv, vilde dyr, fauna, vildt
  de: Wildtiere, Fauna, wilde Tiere
  el: άγρια ζώα, πανίδα
  en: wildlife, fauna, wild animals
  es: fauna, animales silvestres, animales salvajes, fauna silvestre
  et: metsloomad, loomastik
  fi: villieläimet, eläimistö, villieläin
  fr: faune, animaux sauvages, faune sauvage
  ga: fiadhúlra, fiabheatha
  hr: divlje životinje, fauna, divljač
  hu: vadállatok, állatvilág, vadállat
  it: fauna, animali selvatici, fauna selvatica
  lt: laukiniai gyvūnai, gyvūnija, žvėrys
  lv: savvaļas dzīvnieki, fauna
  mt: annimali selvaġġi, fawna
  nl: wilde dieren, fauna
  pl: dzikie zwierzęta, fauna
  pt: fauna, animais selvagens, animal selvagem, fauna selvagem
  ro: animale sălbatice, faună
  sk: živočíchy, fauna, zver
  sl: divje živali, favna, divjad
  sv: vilda djur, fauna, vilt
  see: animal, species, birds, wild boar, nature, roe deer, moose, deer
  see fi: peura
  see lv: savvaļa

birds:
  bg: птици, птичи
  cs: ptáci, pták
  da: fugle, fuglearter
  de: Vögel, Vogelarten
  el: πουλιά, πτηνά, ορνιθοπανίδα
  en: birds
  es: aves, pájaros
  et: linnud, lind, linnuliigid
  fi: linnut, lintu, lintulaji
  fr: oiseaux
  ga: éanlaith, éan, éin
  hr: ptice
  hu: madarak, madárfajok
  it: uccelli, avifauna
  lt: paukščiai, paukštis
  lv: putni, putns
  mt: għasafar, għasfur
  nl: vogels, vogel, vogelsoorten
  pl: ptaki, ptak, ptactwo
  pt: aves, pássaros, ave
  ro: păsări
  sk: vtáky, vtáctvo, vtáčí
  sl: ptice, ptiči
  sv: fåglar, fågel, fågelarter
  see: wildlife, ornithology, breeding bird, birdwatching, species, stork, bird migration, nest box
  broader: wildlife
  see da: DOF
  see de: Vogelschutz
  see fi: lintuhavainnot
  see fr: LPO
  see hu: madárles
  see nl: vogelbescherming

ornithology:
  bg: орнитология
  cs: ornitologie
  da: ornitologi
  de: Ornithologie, Vogelkunde
  el: ορνιθολογία
  en: ornithology
  es: ornitología
  et: ornitoloogia
  fi: lintutiede
  fr: ornithologie
  ga: éaneolaíocht, éaneolaíochta
  hr: ornitologija
  hu: ornitológia, ornitológiai
  it: ornitologia
  lt: ornitologija
  lv: ornitoloģija
  mt: ornitoloġija
  nl: ornithologie
  pl: ornitologia
  pt: ornitologia
  ro: ornitologie
  sk: ornitológia, ornitológií
  sl: ornitologija
  sv: ornitologi
  see: birds, birdwatching, stork, breeding bird

insects:
  bg: насекоми
  cs: hmyz
  da: insekter
  de: Insekten
  el: έντομα
  en: insects
  es: insectos
  et: putukad
  fi: hyönteiset, hyönteinen
  fr: insectes
  ga: feithidí, feithid
  hr: kukci, insekti
  hu: rovarok
  it: insetti
  lt: vabzdžiai, vabzdys
  lv: kukaiņi
  mt: insetti
  nl: insecten
  pl: owady
  pt: insetos
  ro: insecte
  sk: hmyz
  sl: žuželke
  sv: insekter
  see: wildlife, butterfly, pollinator, mosquito, beekeeping, wasp, ants, beetle
  see de: Insektensterben

mosquito:
  bg: комар
  cs: komár, komáři
  da: myg, stikmyg
  de: Stechmücken, Mücken, Schnaken, Gelsen
  el: κουνούπι, κουνούπια, κώνωπας
  en: mosquito
  es: mosquito
  et: sääsk, sääsed, pistesääsk, pistesääse
  fi: hyttynen, hyttyset, itikka
  fr: moustique
  ga: muiscít, corrmhíol
  hr: komarac, komarci
  hu: szúnyog
  it: zanzara, zanzare
  lt: uodas, uodai
  lv: ods, odi
  mt: nemusa
  nl: mug, muggen, steekmug, muskiet
  pl: komar, komary
  pt: mosquito, mosquitos
  ro: țânțar, țânțari
  sk: komár, komáre
  sl: komar, komarji
  sv: mygga, myggor, stickmyggor
  see: insects, pest control, infectious disease, tiger mosquito, dengue
  broader: insects
  see bg: пръскане срещу комари
  see cs: postřik komárů
  see da: myggestik, mitter
  see en: mosquito bite
  see es: picadura de mosquito
  see fi: mäkärä
  see fr: chikungunya
  see hr: prskanje komaraca
  see hu: szúnyoggyérítés, szúnyogirtás
  see pl: kleszcze i komary, odkomarzanie
  see pt: picada de mosquito
  see ro: tigru asiatic
  see sk: postrek komárov
  see sl: piki komarjev
  see sv: knott, myggmedel

wolf:
  bg: вълк, вълци
  cs: vlk, vlci
  da: ulv, ulve
  de: Wolf, Wölfe
  el: λύκος
  en: wolf, wolves
  es: lobo
  et: hunt, hundid
  fi: susi, sudet
  fr: loup
  ga: mac tíre, mic tíre
  hr: vuk
  hu: farkas
  it: lupo
  lt: vilkas
  lv: vilks
  mt: lupu
  nl: wolf, wolven
  pl: wilk
  pt: lobo, lobo-ibérico, lobos
  ro: lup
  sk: vlk
  sl: volk, volkovi
  sv: varg
  see: wildlife, large carnivores, brown bear, lynx, angling
  see da: ulvetælling
  see de: Wolfsmonitoring, Wolfsrisse
  see fi: ahma
  see fr: attaque de loup
  see hu: medveriasztás
  see nl: wolvenroedel
  see ro: atac de urs
  see sv: järv
  broader: large carnivores

large carnivores:
  bg: едри хищници
  cs: velké šelmy
  da: store rovdyr
  de: Großraubtiere, große Beutegreifer
  el: μεγάλα σαρκοφάγα
  en: large carnivores
  es: grandes carnívoros
  et: suurkiskjad
  fi: suurpedot
  fr: grands prédateurs
  ga: feoiliteoirí móra
  hr: velike zvijeri
  hu: nagyragadozók
  it: grandi carnivori
  lt: stambieji plėšrūnai
  lv: lielie plēsēji
  mt: karnivori kbar
  nl: grote roofdieren
  pl: duże drapieżniki
  pt: grandes carnívoros
  ro: carnivore mari
  sk: veľké šelmy
  sl: velike zveri
  sv: stora rovdjur
  see: wolf, brown bear, lynx, predator
  broader: wildlife

marine mammals:
  bg: морски бозайници
  cs: mořští savci
  da: havpattedyr
  de: Meeressäuger
  el: θαλάσσια θηλαστικά
  en: marine mammals
  es: mamíferos marinos
  et: mereimetajad
  fi: merinisäkkäät
  fr: mammifères marins
  ga: mamaigh mhara
  hr: morski sisavci
  hu: tengeri emlősök
  it: mammiferi marini
  lt: jūrų žinduoliai
  lv: jūras zīdītāji
  mt: mammiferi tal-baħar
  nl: zeezoogdieren
  pl: ssaki morskie
  pt: mamíferos marinhos
  ro: mamifere marine
  sk: morské cicavce
  sl: morski sesalci
  sv: marina däggdjur
  see: marine environment, whale, dolphin, harbour seal, wildlife, pinniped, porpoise, turtle
  broader: wildlife
  see el: θαλάσσια χελώνα
  see et: vaali
  see fi: norppa
  see it: foca monaca
  see sv: val i havet

amphibians:
  bg: земноводни
  cs: obojživelníci
  da: padder
  de: Amphibien, Lurche
  el: αμφίβια
  en: amphibians
  es: anfibios
  et: kahepaiksed
  fi: sammakkoeläimet
  fr: amphibiens
  ga: amfaibiaigh
  hr: vodozemci
  hu: kétéltűek
  it: anfibi
  lt: varliagyviai
  lv: abinieki
  mt: anfibji
  nl: amfibieën
  pl: płazy
  pt: anfíbios
  ro: amfibieni
  sk: obojživelníky
  sl: dvoživke
  sv: groddjur
  see: wildlife, reptiles, frog, toad, snake, turtle, lizard
  broader: wildlife

reptiles:
  bg: влечуги
  cs: plazi
  da: krybdyr
  de: Reptilien, Kriechtiere
  el: ερπετά
  en: reptiles
  es: reptiles
  et: roomajad
  fi: matelijat
  fr: reptiles
  ga: reiptílí
  hr: gmazovi
  hu: hüllők
  it: rettili
  lt: ropliai
  lv: rāpuļi
  mt: rettili
  nl: reptielen
  pl: gady
  pt: répteis
  ro: reptile
  sk: plazy
  sl: plazilci
  sv: kräldjur
  see: amphibians, snake, lizard, turtle, frog, toad
  broader: wildlife

plant:
  bg: растения, флора, растителност, растение, растителен, растителни
  cs: rostlina, rostliny, flóra, vegetace, květena, rostlinný
  da: planter, flora, vegetation, plantearter
  de: Pflanzen, Pflanzenarten, Flora, Vegetation
  el: φυτά, χλωρίδα, βλάστηση
  en: plants, flora, vegetation, plant species
  es: flora, vegetación, ?planta, vegetal
  et: taimed, taimestik, taimeliik, taimeliigi
  fi: kasvit, kasvillisuus, kasvisto, kasvilajit, kasvillisuuden
  fr: plantes, flore, végétation, végétal
  ga: plandaí, flóra, fásra, planda
  hr: biljke, flora, vegetacija, biljni
  hu: növények, növényzet, flóra, növényfaj, növényzeti
  it: piante, flora, vegetazione, vegetale
  lt: augalai, augalija, flora
  lv: augi, flora, veģetācija
  mt: pjanti, flora, veġetazzjoni
  nl: planten, flora, vegetatie, plantensoorten, begroeiing
  pl: rośliny, roślinność, flora, roślinny
  pt: plantas, flora, vegetação
  ro: plante, floră, vegetație
  sk: rastliny, flóra, vegetácia, rastlinný, vegetácií
  sl: rastline, rastlinstvo, flora, rastlinski
  sv: växter, flora, vegetation, växtarter
  see: tree, species, botany, shrub
  see ga: luibh

botany:
  bg: ботаника
  cs: botanika
  da: botanik
  de: Botanik, botanisch
  el: βοτανική
  en: botany, botanical
  es: botánica
  et: botaanika
  fi: kasvitiede
  fr: botanique
  ga: luibheolaíocht
  hr: botanika
  hu: növénytan, botanika
  it: botanica
  lt: botanika
  lv: botānika
  mt: botanika
  nl: plantkunde
  pl: botanika
  pt: botânica
  ro: botanică, botanic
  sk: botanika
  sl: botanika
  sv: botanik
  see: plant, herbarium, shrub
  broader: biology

tree:
  bg: дърво, дървета
  cs: strom, stromy, dřevina
  da: ?træ, træer
  de: Baum, Bäume, Baumbestand
  el: δέντρο, δέντρα, δένδρα
  en: tree
  es: árbol, arbolado, árboles
  et: puud, ?puu
  fi: ?puu, puut
  fr: arbre, patrimoine arboré
  ga: crann, crainn
  hr: stablo, stabla, drveće, stabala
  hu: fák, ?fa
  it: albero, alberi, alberature
  lt: medis, medžiai
  lv: koks, koki
  mt: siġra, siġar
  nl: boom, bomen
  pl: drzewo, drzewa, drzewostan
  pt: árvore, árvores
  ro: arbore, arbori, copac, copaci, pom
  sk: strom, stromy
  sl: drevo, drevesa
  sv: träd
  see: tree inventory, street tree, green space, forest, plant, tree planting, tree felling, urban trees
  see cs: pasport zeleně
  see et: raie linnas
  see lt: želdiniai

green space:
  bg: зелени площи, озеленяване, зеленина
  cs: veřejná zeleň, městská zeleň, zeleň
  da: grønne områder, grønt areal, grønt område, grønne arealer
  de: Grünfläche, Stadtgrün, begrünt, Stadtbegrünung
  el: χώροι πρασίνου, αστικό πράσινο, πράσινο, πράσινοι χώροι
  en: green space, urban green
  es: zona verde, zonas verdes, espacios verdes, áreas verdes, zona ajardinada, jardines públicos, parques y jardines
  et: haljasala, haljastus
  fi: viheralue
  fr: espaces verts, espace vert
  ga: spás glas, spásanna glasa
  hr: zelena površina, zelene površine, zelenilo
  hu: zöldterület, zöldfelület, zöldterületek, zöldfelületek
  it: verde pubblico, verde urbano, aree verdi, spazi verdi
  lt: žalioji zona, žaliosios erdvės, želdynai, parkai ir skverai
  lv: zaļā zona, apstādījumi, apzaļumošana
  mt: żona ħadra, spazju miftuħ aħdar, żoni ħodor
  nl: groen, openbaar groen, groenvoorziening, stadsgroen, groenzone, groenvakken, hoofdgroenstructuur, groenstructuur, groenobjecten, gebruiksgroen, groenvlak
  pl: tereny zielone, zieleń miejska, zieleń
  pt: espaço verde, áreas verdes, zona verde
  ro: spațiu verde, spații verzi, spațiul verde, zone verzi, parcuri și grădini
  sk: mestská zeleň, verejná zeleň, zeleň
  sl: zelena površina, zelene površine, zelenica, park in zelenice
  sv: grönområde, grönyta, grönområden, parkmark
  see: park, tree, garden, public space, lawn, mowing
  see en: open space
  see fi: viherrakentaminen, viherrakentamisen
  see ga: páirc, páirce
  see mt: ġonna
  see sl: trava

animal shelter:
  bg: приют за животни, приют
  cs: útulek pro zvířata, psí útulek, útulek, útulku
  da: dyreinternat, internat for dyr, kattehjem
  de: Tierheim, Tierasyl, Tierheime, Tierauffangstation
  el: καταφύγιο ζώων
  en: animal shelter, dog pound
  es: refugio de animales, protectora de animales, perrera, protectora
  et: loomade varjupaik, varjupaik
  fi: eläinsuojelukoti, löytöeläinkoti, eläinten turvakoti, eläinsuojelukodin
  fr: refuge pour animaux, fourrière animale
  ga: scáthlann ainmhithe
  hr: sklonište za životinje, azil za pse
  hu: állatmenhely, menhely
  it: canile, gattile, rifugio per animali
  lt: gyvūnų prieglauda, prieglauda gyvūnams
  lv: dzīvnieku patversme, patversme dzīvniekiem
  mt: santwarju tal-annimali
  nl: dierenasiel, dierenopvang, opvangcentrum voor dieren, opvangcentra voor dieren, dierenopvangcentrum
  pl: schronisko dla zwierząt, ?schronisko
  pt: canil, gatil, abrigo de animais, canis
  ro: adăpost pentru animale, adăposturi de animale
  sk: útulok pre zvieratá, útulok, útulku
  sl: zavetišče za živali, zavetišče
  sv: djurhem, katthem
  see: pet, animal welfare, stray animals, pet adoption, stray dogs, dog adoption, stray cats, lost pet
  see da: bortløben kat, omplacering af dyr
  see de: entlaufene Katze
  see el: φιλοζωική
  see en: rescue dog
  see et: loomakaitseselts, loomakaitseseltsi
  see fi: löytökissa, karannut koira
  see fr: SPA
  see ga: ISPCA
  see hu: elveszett kutya, gazdikereső
  see lt: beglobis
  see nl: vermiste kat
  see pt: cão perdido
  see ro: câine pierdut
  see sk: karanténna stanica
  see sv: hittekatt, bortsprungen katt

animal welfare:
  bg: хуманно отношение към животните, защита на животните, права на животните
  cs: ochrana zvířat, dobré životní podmínky zvířat, welfare zvířat, práva zvířat
  da: dyrevelfærd, dyrebeskyttelse
  de: Tierschutz, Tierwohl, Tierrechte
  el: καλή διαβίωση των ζώων, προστασία των ζώων, ευζωία ζώων, ευζωία
  en: animal welfare, animal protection, animal rights
  es: bienestar animal, protección animal, derechos de los animales
  et: loomade heaolu, loomakaitse
  fi: eläinten hyvinvointi, eläinsuojelu, eläinoikeudet
  fr: bien-être animal, protection animale
  ga: leas ainmhithe
  hr: dobrobit životinja, zaštita životinja, prava životinja
  hu: állatjólét, állatvédelem, állatjólétek, állatvédelmi
  it: benessere animale, protezione degli animali, diritti degli animali
  lt: gyvūnų gerovė, gyvūnų apsauga
  lv: dzīvnieku labturība, dzīvnieku aizsardzība
  mt: benesseri tal-annimali, trattament xieraq tal-annimali
  nl: dierenwelzijn, dierenbescherming, dierenrechten
  pl: dobrostan zwierząt, ochrona zwierząt, prawa zwierząt
  pt: bem-estar animal, proteção animal, direitos dos animais
  ro: bunăstarea animalelor, protecția animalelor, drepturile animalelor
  sk: ochrana zvierat, dobré životné podmienky zvierat, práva zvierat
  sl: dobrobit živali, zaščita živali, pravice živali
  sv: djurskydd, djurvälfärd, djurens rätt
  see: livestock, animal shelter, animal cruelty, animal testing
  see da: dyreetik, Dyrenes Beskyttelse
  see fi: SEY
  see hu: állatvédő

animal cruelty:
  bg: насилие над животни
  cs: týrání zvířat
  da: dyremishandling
  de: Tierquälerei
  el: κακοποίηση ζώων
  en: animal cruelty
  es: maltrato animal
  et: loomade väärkohtlemine, loomade väärkohtlemise
  fi: eläinrääkkäys, eläinrääkkäyksen
  fr: maltraitance animale
  ga: cruálacht ainmhithe
  hr: zlostavljanje životinja
  hu: állatkínzás
  it: maltrattamento animali
  lt: žiaurus elgesys su gyvūnais
  lv: cietsirdība pret dzīvniekiem
  mt: moħqrija tal-annimali
  nl: dierenmishandeling
  pl: znęcanie nad zwierzętami
  pt: maus-tratos a animais
  ro: cruzime față de animale
  sk: týranie zvierat
  sl: mučenje živali
  sv: djurplågeri
  see: animal welfare, animal testing

animal testing:
  bg: опити с животни
  cs: pokusy na zvířatech
  da: dyreforsøg
  de: Tierversuche, Tierversuch
  el: πειράματα σε ζώα
  en: animal testing, animal experiments
  es: experimentación animal
  et: loomkatsed
  fi: eläinkokeet
  fr: expérimentation animale
  ga: tástáil ar ainmhithe
  hr: pokusi na životinjama
  hu: állatkísérletek
  it: sperimentazione animale
  lt: bandymai su gyvūnais
  lv: izmēģinājumi ar dzīvniekiem
  mt: ittestjar fuq l-annimali
  nl: dierproeven
  pl: doświadczenia na zwierzętach
  pt: experimentação animal
  ro: testare pe animale
  sk: pokusy na zvieratách
  sl: poskusi na živalih
  sv: djurförsök
  see: animal welfare, laboratory, animal cruelty

pest control:
  bg: борба с вредители, дезинсекция
  cs: hubení škůdců, dezinsekce
  da: skadedyrsbekæmpelse
  de: Schädlingsbekämpfung, Kammerjäger
  el: απεντόμωση, καταπολέμηση παρασίτων
  en: pest control, exterminator
  es: control de plagas, fumigación, fumigar
  et: kahjuritõrje
  fi: tuholaistorjunta
  fr: lutte contre les nuisibles
  ga: rialú lotnaidí
  hr: suzbijanje štetnika, dezinsekcija
  hu: kártevőirtás, rovarirtás
  it: disinfestazione
  lt: kenkėjų kontrolė, dezinsekcija
  lv: kaitēkļu apkarošana, dezinsekcija
  mt: kontroll tal-pesti, pest control
  nl: ongediertebestrijding, plaagdierbeheersing
  pl: zwalczanie szkodników, dezynsekcja
  pt: controlo de pragas, desinfestação
  ro: combaterea dăunătorilor, dezinsecție
  sk: ničenie škodcov, dezinsekcia
  sl: zatiranje škodljivcev, dezinsekcija
  sv: skadedjursbekämpning
  see: hygiene, mosquito, rodent control, vermin, rat, bedbug, cockroach, mice
  see bg: мишки у дома
  see da: rotteanmeldelse, rottefænger, anmeld rotter
  see hu: poloska, poloskák
  see pt: ratos
  see ro: gândaci
  see sk: myši v dome
  see sv: Anticimex

rodent control:
  bg: дератизация
  cs: deratizace
  da: rottebekæmpelse
  de: Rattenbekämpfung
  el: μυοκτονία
  en: rodent control, rat control
  es: desratización
  et: deratisatsioon
  fi: jyrsijätorjunta
  fr: dératisation, dératiseur
  ga: rialú creimirí
  hr: deratizacija
  hu: rágcsálóirtás, patkányirtás
  it: derattizzazione
  lt: deratizacija
  lv: deratizācija
  mt: kontroll tal-firien
  nl: rattenbestrijding
  pl: deratyzacja
  pt: desratização
  ro: deratizare, deratizări
  sk: deratizácia, deratizácií
  sl: deratizacija
  sv: råttbekämpning
  see: pest control, rat, rodent, cockroach, bedbug, vermin, mice
  broader: pest control

vermin:
  bg: домашни вредители
  cs: škůdci v domácnosti
  da: skadedyr
  de: Ungeziefer, Schädlinge
  el: οικιακά παράσιτα
  en: vermin
  es: plagas urbanas
  et: kahjurid
  fi: tuholaiset
  fr: nuisibles
  ga: lotnaidí
  hr: gamad
  hu: kártevők
  it: animali infestanti
  lt: kenkėjai
  lv: kaitēkļi
  mt: pesti
  nl: ongedierte
  pl: robactwo
  pt: pragas urbanas
  ro: dăunători casnici
  sk: škodcovia v domácnosti
  sl: mrčes
  sv: skadedjur, ohyra
  see: pest control, rat, cockroach, bedbug, rodent control, mice

algae:
  bg: водорасли
  cs: řasy
  da: alger
  de: Algen
  el: φύκη, φύκια
  en: algae
  es: algas, alga
  et: vetikad
  fi: levät
  fr: algues
  ga: algaí
  hr: alge
  hu: alga
  it: alghe, alga
  lt: dumbliai
  lv: aļģes
  mt: alka, alga
  nl: algen
  pl: glony
  pt: algas, alga
  ro: alge
  sk: riasy
  sl: alge
  sv: alger
  see: water quality, blue-green algae, seaweed, algal bloom, bathing water, chlorophyll
  see es: sargazo
  see fi: levätilanne, levätilanteen, sinilevätilanteen
  see fr: algues vertes
  see it: mucillagine
  see pt: sargaço

algal bloom:
  bg: цъфтеж на водата
  cs: vodní květ
  da: algeopblomstring
  de: Algenblüte
  el: άνθιση φυκών
  en: algal bloom
  es: floración de algas
  et: veeõitseng
  fi: leväkukinta
  fr: efflorescence algale
  ga: blás algach
  hr: cvjetanje mora
  hu: algavirágzás
  it: fioritura algale
  lt: vandens žydėjimas
  lv: ūdens ziedēšana
  mt: proliferazzjoni tal-alka
  nl: algenbloei
  pl: zakwit glonów, zakwit sinic
  pt: proliferação de algas
  ro: înflorire algală
  sk: vodný kvet
  sl: cvetenje morja
  sv: algblomning
  see: algae, blue-green algae, bathing water, seaweed

water temperature:
  bg: температура на водата
  cs: teplota vody
  da: vandtemperatur, badevandstemperatur
  de: Wassertemperatur, Seetemperatur
  el: θερμοκρασία νερού, θερμοκρασία θάλασσας
  en: water temperature, sea temperature
  es: temperatura del agua, temperatura del mar
  et: veetemperatuur
  fi: veden lämpötila, pintaveden lämpötila
  fr: température de l'eau, température de la mer
  ga: teocht an uisce
  hr: temperatura mora, temperatura vode
  hu: vízhőmérséklet, vízhőmérsékletek
  it: temperatura dell'acqua, temperatura del mare
  lt: vandens temperatūra
  lv: ūdens temperatūra
  mt: temperatura tal-baħar
  nl: watertemperatuur, zeewatertemperatuur
  pl: temperatura wody
  pt: temperatura da água, temperatura do mar
  ro: temperatura apei, temperatura mării
  sk: teplota vody
  sl: temperatura vode, temperatura morja
  sv: vattentemperatur, badtemperatur
  see: bathing water, temperature

environmental monitoring:
  bg: мониторинг на околната среда
  cs: monitoring životního prostředí
  da: miljøovervågning, miljømåling
  de: Umweltmonitoring, Umweltüberwachung, Umweltmessung, Messnetz
  el: περιβαλλοντική παρακολούθηση
  en: environmental monitoring
  es: vigilancia ambiental, control ambiental
  et: keskkonnaseire
  fi: ympäristön seuranta
  fr: surveillance de l'environnement
  ga: monatóireacht comhshaoil
  hr: praćenje stanja okoliša
  hu: környezeti monitoring
  it: monitoraggio ambientale, rilevamento ambientale
  lt: aplinkos monitoringas
  lv: vides monitorings
  mt: monitoraġġ ambjentali
  nl: milieumonitoring, milieumeting, meetnet
  pl: monitoring środowiska
  pt: monitorização ambiental, monitoramento ambiental
  ro: monitorizarea mediului
  sk: monitorovanie životného prostredia
  sl: monitoring okolja
  sv: miljöövervakning, miljömätning
  see: environment, air quality, monitoring station, sensor, weather station
  see en: environmental sensor

environmental impact assessment:
  bg: оценка на въздействието върху околната среда, ОВОС
  cs: posuzování vlivů na životní prostředí, EIA
  da: miljøkonsekvensvurdering, VVM
  de: Umweltverträglichkeitsprüfung, UVP, Umweltprüfung
  el: μελέτη περιβαλλοντικών επιπτώσεων, ΜΠΕ
  en: environmental impact assessment, EIA, impact study
  es: evaluación de impacto ambiental, EIA, estudio de impacto ambiental, evaluación ambiental
  et: keskkonnamõju hindamine, KMH
  fi: ympäristövaikutusten arviointi, YVA
  fr: évaluation environnementale, étude d'impact
  ga: measúnacht tionchair timpeallachta
  hr: procjena utjecaja na okoliš, PUO
  hu: környezeti hatásvizsgálat, KHV
  it: valutazione di impatto ambientale, VIA ambientale, studio di impatto ambientale
  lt: poveikio aplinkai vertinimas, PAV
  lv: ietekmes uz vidi novērtējums, IVN
  mt: valutazzjoni tal-impatt ambjentali, EIA
  nl: milieueffectrapportage, milieueffectrapport, m.e.r.
  pl: ocena oddziaływania na środowisko, OOŚ
  pt: avaliação de impacte ambiental, AIA, estudo de impacto ambiental
  ro: evaluarea impactului asupra mediului, EIM, studiu de impact
  sk: posudzovanie vplyvov na životné prostredie, EIA
  sl: presoja vplivov na okolje, PVO
  sv: miljökonsekvensbeskrivning, MKB
  see: environmental protection, industrial emissions, environmental impact, strategic environmental assessment
  see ro: acord de mediu
  broader: impact assessment

environmental impact:
  bg: въздействие върху околната среда
  cs: dopad na životní prostředí
  da: miljøpåvirkning
  de: Umweltauswirkungen
  el: περιβαλλοντικές επιπτώσεις
  en: environmental impact
  es: impacto ambiental
  et: keskkonnamõju
  fi: ympäristövaikutukset
  fr: impact environnemental
  ga: tionchar timpeallachta
  hr: utjecaj na okoliš
  hu: környezeti hatás
  it: impatto ambientale
  lt: poveikis aplinkai
  lv: ietekme uz vidi
  mt: impatt ambjentali
  nl: milieueffecten
  pl: wpływ na środowisko
  pt: impacto ambiental
  ro: impact asupra mediului
  sk: vplyv na životné prostredie
  sl: vpliv na okolje
  sv: miljöpåverkan
  see: environmental impact assessment, environment

strategic environmental assessment:
  bg: стратегическа екологична оценка
  cs: strategické posuzování vlivů
  da: strategisk miljøvurdering
  de: Strategische Umweltprüfung
  el: στρατηγική περιβαλλοντική εκτίμηση
  en: strategic environmental assessment
  es: evaluación ambiental estratégica
  et: keskkonnamõju strateegiline hindamine
  fi: strateginen ympäristöarviointi
  fr: évaluation environnementale stratégique
  ga: measúnacht straitéiseach timpeallachta
  hr: strateška procjena utjecaja
  hu: stratégiai környezeti vizsgálat
  it: valutazione ambientale strategica, VAS
  lt: strateginis pasekmių aplinkai vertinimas
  lv: stratēģiskais ietekmes novērtējums
  mt: valutazzjoni ambjentali strateġika
  nl: plan-MER
  pl: strategiczna ocena oddziaływania
  pt: avaliação ambiental estratégica
  ro: evaluare strategică de mediu
  sk: strategické environmentálne hodnotenie
  sl: celovita presoja vplivov
  sv: strategisk miljöbedömning
  see: environmental impact assessment
  broader: environmental impact assessment

eco-label:
  bg: екомаркировка, екознак
  cs: ekoznačka, ekoznaček
  da: miljømærke
  de: Umweltzeichen, EU-Umweltzeichen
  el: οικολογικό σήμα, οικολογική ετικέτα, Ecolabel
  en: eco-label, EU Ecolabel
  es: etiqueta ecológica, ecoetiqueta, ecolabel, sello ecológico
  et: ökomärgis, keskkonnamärgis, ökomärgised, keskkonnamärgised
  fi: ympäristömerkki
  fr: écolabel, label écologique, Ecolabel européen
  ga: éicilipéad
  hr: znak zaštite okoliša, ekooznaka
  hu: ökocímke, ökocímkék
  it: ecolabel, marchio ecologico, etichetta ecologica
  lt: ekologinis ženklas, ekologinis ženklinimas
  lv: ekomarķējums
  mt: ekotikketta
  nl: milieukeurmerk, ecolabel
  pl: oznakowanie ekologiczne, ekoznak
  pt: rótulo ecológico, rótulo ecológico europeu, ecolabel, selo verde
  ro: etichetă ecologică, ecolabel
  sk: environmentálna značka, ekoznačka, environmentálnych značiek
  sl: znak za okolje, ekološki znak
  sv: miljömärkning
  see: sustainability, carbon footprint, green products
  see da: svanemærket
  see de: Blauer Engel
  see fi: joutsenmerkki
  see sv: svanenmärkt
  broader: quality label

environmental education:
  bg: екологично образование, екологично възпитание
  cs: ekologická výchova, environmentální výchova, ekovýchova
  da: miljøundervisning, naturvejledning
  de: Umweltbildung
  el: περιβαλλοντική εκπαίδευση
  en: environmental education
  es: educación ambiental
  et: keskkonnaharidus
  fi: ympäristökasvatus, ympäristökasvatuksen
  fr: éducation à l'environnement
  ga: oideachas comhshaoil
  hr: odgoj i obrazovanje za okoliš, ekološki odgoj
  hu: környezeti nevelés
  it: educazione ambientale
  lt: aplinkosauginis švietimas, ekologinis švietimas
  lv: vides izglītība
  mt: edukazzjoni ambjentali
  nl: milieueducatie, natuureducatie
  pl: edukacja ekologiczna
  pt: educação ambiental
  ro: educație ecologică, educație de mediu
  sk: environmentálna výchova
  sl: okoljska vzgoja
  sv: miljöutbildning, naturpedagogik
  see: environment, sustainability
  see de: Bildung für nachhaltige Entwicklung
  see en: climate education
  broader: education

green roof:
  bg: зелен покрив
  cs: zelená střecha
  da: grønt tag, grønne tage
  de: Dachbegrünung, Gründach
  el: πράσινη στέγη, φυτεμένο δώμα
  en: green roof
  es: cubierta verde, tejado verde, techo verde, azotea verde, azoteas verdes
  et: haljaskatus, murukatus
  fi: viherkatto
  fr: toiture végétalisée, toit végétalisé, toits verts
  ga: díon glas
  hr: zeleni krov
  hu: zöldtető
  it: tetto verde, verde pensile
  lt: žaliasis stogas
  lv: zaļais jumts
  mt: bejt aħdar
  nl: groendak, groen dak
  pl: zielony dach
  pt: cobertura verde, telhado verde
  ro: acoperiș verde, acoperișuri verzi
  sk: zelená strecha
  sl: zelena streha
  sv: grönt tak, gröna tak
  see: green infrastructure, green wall, climate adaptation, stormwater, green space
  broader: green infrastructure
  see fr: végétalisation

green infrastructure:
  bg: зелена инфраструктура
  cs: zelená infrastruktura
  da: grøn infrastruktur
  de: grüne Infrastruktur
  el: πράσινες υποδομές
  en: green infrastructure
  es: infraestructura verde
  et: rohetaristu
  fi: vihreä infrastruktuuri
  fr: infrastructure verte
  ga: bonneagar glas
  hr: zelena infrastruktura
  hu: zöldinfrastruktúra, zöldinfrastruktúrai
  it: infrastruttura verde
  lt: žalioji infrastruktūra
  lv: zaļā infrastruktūra
  mt: infrastruttura ekoloġika
  nl: groene infrastructuur
  pl: zielona infrastruktura
  pt: infraestrutura verde
  ro: infrastructură verde
  sk: zelená infraštruktúra
  sl: zelena infrastruktura
  sv: grön infrastruktur
  see: green roof, green space, green corridor, green wall

indoor air:
  bg: въздух в помещенията
  cs: vnitřní ovzduší, kvalita vnitřního vzduchu
  da: indeklima
  de: Raumluft, Innenraumluft, Raumklima
  el: ποιότητα εσωτερικού αέρα
  en: indoor air quality, indoor climate, indoor air
  es: calidad del aire interior, aire interior
  et: siseõhk, sisekliima, siseõhu
  fi: sisäilma
  fr: air intérieur, qualité de l'air intérieur
  ga: aer laistigh
  hr: kvaliteta zraka u zatvorenom
  hu: beltéri levegőminőség
  it: qualità dell'aria indoor, aria interna, aria in casa, qualità aria interna
  lt: patalpų oras
  lv: iekštelpu gaisa kvalitāte, iekštelpu gaiss
  mt: arja ta' ġewwa
  nl: binnenklimaat, binnenlucht, binnenluchtkwaliteit
  pl: jakość powietrza wewnętrznego
  pt: qualidade do ar interior, ar interior
  ro: calitatea aerului interior, aer în casă
  sk: kvalita vnútorného vzduchu
  sl: kakovost notranjega zraka
  sv: inomhusmiljö, inomhusluft, inneklimat
  see: air quality, air conditioning, mould, ventilation, air purifier
  see bg: микроклимат
  see da: ventilere
  see de: CO2-Ampel
  see el: αερισμός χώρων
  see en: damp
  see es: humedad en casa, ventilación interior
  see fi: sisäilmaongelma, homekoulu
  see hu: szellőztetés
  see lt: mikroklimatas
  see nl: ventileren
  see pt: humidade em casa
  see ro: igrasie
  see sv: OVK
  broader: air quality

air purifier:
  bg: пречиствател на въздух
  cs: čistička vzduchu
  da: luftrenser
  de: Luftreiniger
  el: καθαριστής αέρα
  en: air purifier
  es: purificador de aire
  et: õhupuhasti
  fi: ilmanpuhdistin, ilmanpuhdistimen
  fr: purificateur d'air
  ga: íonaitheoir aeir
  hr: pročišćivač zraka
  hu: légtisztító
  it: purificatore d'aria
  lt: oro valytuvas
  lv: gaisa attīrītājs
  mt: purifikatur tal-arja
  nl: luchtreiniger
  pl: oczyszczacz powietrza
  pt: purificador de ar
  ro: purificator de aer
  sk: čistička vzduchu
  sl: čistilec zraka
  sv: luftrenare
  see: indoor air, mould

mould:
  bg: мухъл, мухъл в дома
  cs: plíseň, plísně, plísně v bytě
  da: skimmelsvamp, skimmel
  de: Schimmel
  el: μούχλα
  en: mould, mold
  es: moho
  et: hallitus
  fi: home, homevaurio
  fr: moisissures
  ga: múscán, múscáin
  hr: plijesan, plijesan u stanu
  hu: penész
  it: muffa
  lt: pelėsis
  lv: pelējums
  mt: moffa
  nl: schimmel
  pl: pleśń, grzyb na ścianie
  pt: bolor, mofo
  ro: mucegai, mucegai în casă
  sk: pleseň, plesne, pleseň v byte
  sl: plesen, plesen v stanovanju
  sv: mögel
  see: indoor air, air purifier

climate model:
  bg: климатичен модел
  cs: klimatický model
  da: klimamodel
  de: Klimamodell
  el: κλιματικό μοντέλο
  en: climate model
  es: modelo climático
  et: kliimamudel, kliimamudeli
  fi: ilmastomalli
  fr: modèle climatique
  ga: samhail aeráide
  hr: klimatski model
  hu: éghajlati modell, klímamodell
  it: modello climatico
  lt: klimato modelis
  lv: klimata modelis
  mt: mudell klimatiku
  nl: klimaatmodel
  pl: model klimatyczny
  pt: modelo climático
  ro: model climatic
  sk: klimatický model
  sl: podnebni model
  sv: klimatmodell
  see: climate change, climate, climate projection, reanalysis
  see da: klimaatlas

reanalysis:
  bg: реанализ
  cs: reanalýza
  da: reanalyse
  de: Reanalyse
  el: επανανάλυση
  en: reanalysis
  es: reanálisis
  et: järelanalüüs
  fi: uusanalyysi
  fr: réanalyse
  ga: athanailís
  hr: reanaliza
  hu: reanalízis
  it: rianalisi
  lt: reanalizė
  lv: reanalīze
  mt: analiżi mill-ġdid
  nl: heranalyse
  pl: reanaliza
  pt: reanálise
  ro: reanaliză
  sk: reanalýza
  sl: reanaliza
  sv: återanalys
  see: climate model, weather

climate projection:
  bg: климатични сценарии
  cs: klimatický scénář
  da: klimascenarie
  de: Klimaprojektion, Klimaszenario
  el: κλιματικό σενάριο
  en: climate projection, climate scenario
  es: proyección climática, escenario climático
  et: kliimastsenaarium
  fi: ilmastoskenaario
  fr: projections climatiques, scénario climatique
  ga: réamh-mheastachán aeráide
  hr: klimatski scenarij
  hu: klímaforgatókönyv
  it: scenari climatici, proiezioni climatiche
  lt: klimato scenarijus
  lv: klimata scenārijs
  mt: xenarju klimatiku
  nl: klimaatscenario
  pl: scenariusz klimatyczny
  pt: cenário climático, projeções climáticas
  ro: scenariu climatic
  sk: klimatický scenár
  sl: podnebni scenarij
  sv: klimatscenario
  see: climate model, climate change

water protection area:
  bg: санитарно-охранителна зона
  cs: ochranné pásmo vodního zdroje
  da: vandbeskyttelsesområde, boringsnært beskyttelsesområde
  de: Wasserschutzgebiet, Trinkwasserschutzgebiet
  el: ζώνη προστασίας υδάτων
  en: water protection area, drinking water protection zone
  es: perímetro de protección de captaciones, zona de protección de aguas
  et: veekaitsevöönd, sanitaarkaitseala
  fi: pohjavesialue, vedenottamon suoja-alue
  fr: périmètre de protection de captage
  ga: limistéar cosanta uisce
  hr: vodozaštitno područje, zona sanitarne zaštite
  hu: vízbázisvédelmi terület, vízvédelmi terület
  it: zona di salvaguardia acque potabili, zona di rispetto pozzi
  lt: vandenvietės apsaugos zona
  lv: ūdens ņemšanas vietas aizsargjosla
  mt: żona ta' protezzjoni tal-ilma
  nl: waterwingebied, grondwaterbeschermingsgebied
  pl: strefa ochronna ujęcia wody
  pt: perímetro de proteção de captações
  ro: zonă de protecție sanitară
  sk: ochranné pásmo vodárenského zdroja
  sl: vodovarstveno območje
  sv: vattenskyddsområde
  see: groundwater, drinking water, protected area
  see fr: aire d'alimentation de captage
  broader: protected area

river basin management:
  bg: управление на речните басейни
  cs: plán povodí
  da: vandområdeplan
  de: Bewirtschaftungsplan, Flussgebietsmanagement
  el: σχέδιο διαχείρισης υδάτων
  en: river basin management
  es: plan hidrológico
  et: veemajanduskava
  fi: vesienhoito, vesienhoidon
  fr: SDAGE
  ga: plean bainistíochta abhantraí
  hr: plan upravljanja vodnim područjima
  hu: vízgyűjtő-gazdálkodási terv
  it: piano di gestione delle acque
  lt: upių baseinų valdymas
  lv: upju baseinu apsaimniekošana
  mt: ġestjoni tal-baċiri
  nl: stroomgebiedbeheerplan
  pl: plan gospodarowania wodami
  pt: plano de gestão de região hidrográfica
  ro: plan de management bazinal
  sk: plán manažmentu povodí
  sl: načrt upravljanja voda
  sv: åtgärdsprogram för vatten
  see: water management, catchment, water quality, Water Framework Directive, water, river
  broader: water management

Water Framework Directive:
  bg: Рамкова директива за водите
  cs: rámcová směrnice o vodách
  da: vandrammedirektivet
  de: Wasserrahmenrichtlinie, WRRL
  el: οδηγία πλαίσιο για τα ύδατα
  en: water framework directive
  es: directiva marco del agua
  et: veepoliitika raamdirektiiv
  fi: vesipuitedirektiivi
  fr: directive-cadre sur l'eau
  ga: Creat-Treoir Uisce
  hr: Okvirna direktiva o vodama
  hu: víz keretirányelv
  it: direttiva quadro acque
  lt: Vandens pagrindų direktyva
  lv: Ūdens pamatdirektīva
  mt: Direttiva Qafas dwar l-Ilma
  nl: kaderrichtlijn water
  pl: ramowa dyrektywa wodna
  pt: diretiva-quadro da água
  ro: Directiva-cadru privind apa
  sk: rámcová smernica o vode
  sl: okvirna direktiva o vodah
  sv: vattendirektivet
  see: river basin management, ecological status, catchment
  broader: EU directive

methane:
  bg: метан
  cs: metan
  da: metan
  de: Methan
  el: μεθάνιο, μεθανίου
  en: methane
  es: metano
  et: metaan
  fi: metaani
  fr: méthane
  ga: meatán, meatáin
  hr: metan
  hu: metán
  it: emissioni di metano
  lt: metanas
  lv: metāns
  mt: metan
  nl: methaan
  pl: metan
  pt: metano
  ro: metan
  sk: metán
  sl: metan
  sv: metan
  see: greenhouse gas, natural gas, ammonia, nitrous oxide, livestock
  broader: greenhouse gas

environmental crime:
  bg: екологични престъпления, екологични нарушения
  cs: ekologická trestná činnost
  da: miljøkriminalitet
  de: Umweltkriminalität, Umweltdelikt
  el: περιβαλλοντικό έγκλημα, περιβαλλοντική παράβαση
  en: environmental crime
  es: delito ambiental, infracción ambiental
  et: keskkonnakuritegu, keskkonnarikkumine, keskkonnarikkumise
  fi: ympäristörikos, ympäristörikoksen
  fr: criminalité environnementale, infraction environnementale
  ga: coir chomhshaoil
  hr: kazneno djelo protiv okoliša
  hu: környezeti bűncselekmény
  it: reati ambientali, inquinamento doloso
  lt: aplinkosaugos pažeidimai, nusikaltimai aplinkai
  lv: vides noziegums, vides pārkāpumi
  mt: reati ambjentali
  nl: milieucriminaliteit, milieudelict
  pl: przestępstwa przeciwko środowisku
  pt: crime ambiental, infração ambiental
  ro: infracțiuni de mediu
  sk: environmentálna kriminalita
  sl: okoljska kriminaliteta
  sv: miljöbrott
  see: environmental protection, crime, environmental accident
  see en: environmental inspection
  see fi: ympäristövahinko, ympäristövahingon
  see fr: accident industriel
  see hu: környezeti kár
  see it: ecomafia, danno ambientale, terra dei fuochi
  see pl: szkoda w środowisku
  broader: crime

environmental accident:
  bg: екологична авария
  cs: ekologická havárie
  da: miljøuheld
  de: Umweltunfall
  el: περιβαλλοντικό ατύχημα
  en: environmental accident
  es: accidente ambiental
  et: keskkonnaõnnetus
  fi: ympäristöonnettomuus
  fr: accident environnemental
  ga: timpiste chomhshaoil
  hr: ekološki incident
  hu: környezeti baleset
  it: incidente ambientale
  lt: ekologinė avarija
  lv: vides avārija
  mt: inċident ambjentali
  nl: milieu-incident
  pl: awaria ekologiczna
  pt: acidente ambiental
  ro: accident de mediu
  sk: environmentálna havária
  sl: okoljska nesreča
  sv: miljöolycka
  see: environmental crime, industrial accident, pollution

wastewater monitoring:
  bg: мониторинг на вируси в отпадъчни води
  cs: monitoring odpadních vod
  da: spildevandsovervågning
  de: Abwassermonitoring, Abwassersurveillance, Viruslast im Abwasser
  el: επιτήρηση λυμάτων
  en: wastewater monitoring, wastewater surveillance, virus in sewage
  es: vigilancia de aguas residuales
  et: reoveeseire
  fi: jätevesiseuranta
  fr: surveillance des eaux usées
  ga: faireachas fuíolluisce
  hr: praćenje otpadnih voda
  hu: szennyvízvizsgálat, szennyvíz-monitoring, szennyvízvizsgálatok
  it: monitoraggio delle acque reflue
  lt: nuotekų stebėsena, nuotekų tyrimai
  lv: notekūdeņu monitorings
  mt: monitoraġġ tal-ilma mormi
  nl: rioolwatersurveillance, rioolwatermeting
  pl: monitoring ścieków
  pt: monitorização de águas residuais
  ro: monitorizarea apelor uzate
  sk: monitoring odpadových vôd
  sl: spremljanje odpadnih voda
  sv: avloppsvattenövervakning, virus i avloppsvatten
  see: wastewater, epidemiology
  see fr: SUM'EAU

sustainable consumption:
  bg: устойчиво потребление
  cs: udržitelná spotřeba
  da: bæredygtigt forbrug
  de: nachhaltiger Konsum
  el: βιώσιμη κατανάλωση
  en: sustainable consumption, green shopping, ethical consumption
  es: consumo sostenible, consumo responsable, consumo ecológico, vida sostenible
  et: säästev tarbimine
  fi: kestävä kulutus
  fr: consommation responsable, consommation durable
  ga: tomhaltas inbhuanaithe
  hr: održiva potrošnja
  hu: fenntartható fogyasztás
  it: consumo sostenibile, consumo responsabile, vivere sostenibile
  lt: tvarus vartojimas
  lv: ilgtspējīgs patēriņš
  mt: konsum sostenibbli
  nl: duurzame consumptie
  pl: zrównoważona konsumpcja
  pt: consumo sustentável, consumo responsável
  ro: consum durabil, consum responsabil
  sk: udržateľná spotreba
  sl: trajnostna potrošnja
  sv: hållbar konsumtion
  see: sustainability, eco-label, green products, eco-friendly, zero waste
  see de: Unverpackt
  see el: οικολογικός τρόπος ζωής
  see pt: vida sustentável
  see ro: viață sustenabilă

green products:
  bg: екологични продукти, еко продукти
  cs: ekologické výrobky, ekologické produkty, ekologicky šetrný výrobek
  da: grønne produkter
  de: umweltfreundliche Produkte
  el: οικολογικά προϊόντα
  en: green products, eco-friendly products
  es: productos ecosostenibles, productos sostenibles
  et: keskkonnasõbralikud tooted
  fi: ympäristöystävälliset tuotteet
  fr: produits écologiques, produits durables
  ga: táirgí glasa
  hr: ekološki prihvatljivi proizvodi
  hu: környezetbarát termékek, környezetbarát termék
  it: prodotti ecosostenibili, prodotti ecologici
  lt: aplinkai draugiški gaminiai
  lv: videi draudzīgi produkti
  mt: prodotti ekoloġiċi
  nl: milieuvriendelijke producten
  pl: produkty ekologiczne, produkty eko, ekologiczne produkty
  pt: produtos amigos do ambiente, produtos ecológicos
  ro: produse ecologice durabile
  sk: ekologické výrobky, eko výrobky
  sl: okolju prijazni izdelki, eko izdelki
  sv: miljövänliga produkter
  see: sustainable consumption, eco-label, zero waste, eco-friendly

eco-friendly:
  bg: екологосъобразен
  cs: šetrný k životnímu prostředí
  da: miljøvenlig
  de: umweltfreundlich
  el: φιλικός προς το περιβάλλον
  en: eco-friendly, environmentally friendly
  es: respetuoso con el medio ambiente
  et: keskkonnasõbralik
  fi: ympäristöystävällinen, ympäristöystävällisen
  fr: respectueux de l'environnement
  ga: neamhdhíobhálach don chomhshaol
  hr: ekološki prihvatljiv
  hu: környezetbarát
  it: ecocompatibile
  lt: draugiškas aplinkai
  lv: videi draudzīgs
  mt: favur l-ambjent
  nl: milieuvriendelijk
  pl: przyjazny dla środowiska
  pt: amigo do ambiente
  ro: prietenos cu mediul
  sk: šetrný k životnému prostrediu
  sl: okolju prijazen
  sv: miljövänlig
  see: sustainable consumption, environmental protection, sustainability, environment agency, green products, zero waste

zero waste:
  bg: нулеви отпадъци, zero waste
  cs: zero waste
  da: zero waste
  de: Zero Waste
  el: μηδενικά απόβλητα
  en: zero waste
  es: residuo cero
  et: nullkulu
  fi: nollahukka
  fr: zéro déchet
  ga: dramhaíl nialasach
  hr: zero waste
  hu: nulla hulladék
  it: rifiuti zero
  lt: zero waste
  lv: bezatkritumu
  mt: żero skart
  nl: zero waste
  pl: zero waste
  pt: desperdício zero
  ro: zero deșeuri
  sk: zero waste
  sl: zero waste
  sv: zero waste
  see: sustainable consumption, circular economy, green products, eco-friendly
