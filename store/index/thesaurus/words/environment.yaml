# Environment: climate, weather, air, water, waste, noise, nature, animals.

environment:
  bg: околна среда, екологичен, екологични
  cs: životní prostředí, ekologický, environmentální
  da: miljø, miljødata, miljøforhold
  de: Umwelt, ökologisch, Umweltdaten
  el: περιβάλλον, περιβαλλοντικός, περιβάλλοντος
  en: environment, environmental data, environmental, green issues
  es: medio ambiente, medioambiente, medioambiental, ambiental, entorno natural
  et: keskkond, keskkonna, keskkonnaalane, keskkonnaamet, keskkonnaalase, keskkonnaameti
  fi: ympäristö, ympäristötiedot, ekologinen, ekologisen
  fr: environnement, environnemental
  ga: comhshaol, timpeallacht, comhshaoil, imshaol
  hr: okoliš, ekološki, okolišni
  hu: környezet, ökológiai, környezeti adatok, környezeti
  it: ambiente, ambientale
  lt: aplinka, aplinkosauginis
  lv: vide
  mt: ambjent, ambjentali, ERA
  nl: milieu, leefmilieu, ?omgeving, ecologisch, milieugegevens
  pl: środowisko, środowisko naturalne, ekologiczny
  pt: ambiente, meio ambiente, ambiental
  ro: mediu, mediu înconjurător, mediului
  sk: životné prostredie, ekologický, environmentálny
  sl: okolje, okoljski, ekološki
  sv: miljö, miljön, miljödata
  see: nature, climate

environmental protection:
  bg: опазване на околната среда, екозащита
  cs: ochrana životního prostředí, ochránci přírody, ekolog
  da: miljøbeskyttelse, miljøvenlig, Miljøstyrelsen, miljøindsats
  de: Umweltschutz, Umweltamt, Umweltbehörde, umweltfreundlich
  el: προστασία του περιβάλλοντος, περιβαλλοντική προστασία
  en: environmental protection, environment agency, protect the environment, environmentalist, EPA
  es: protección del medio ambiente, protección ambiental, protección medioambiental, proteger el medio ambiente, ecologista
  et: keskkonnakaitse, keskkonnahoid, keskkonnahoiu
  fi: ympäristönsuojelu, suojella ympäristöä, ympäristöviranomainen, SYKE, ympäristöviranomaisen
  fr: protection de l'environnement, protéger l'environnement
  ga: cosaint an chomhshaoil
  hr: zaštita okoliša, ekolog, zaštitar okoliša, ekolozi
  hu: környezetvédelem, környezetbarát, környezetvédő, környezetvédelmi hatóság, környezetvédelmi
  it: tutela dell'ambiente, protezione ambientale, tutela ambientale, difesa dell'ambiente, ARPA
  lt: aplinkos apsauga, aplinkosauga
  lv: vides aizsardzība
  mt: ħarsien tal-ambjent
  nl: milieubescherming, milieudienst, milieuvriendelijk, omgevingsdienst
  pl: ochrona środowiska, ekolodzy
  pt: proteção do ambiente, proteção ambiental, proteger o ambiente, defesa do ambiente, APA, ambientalista
  ro: protecția mediului, Garda de Mediu, protecție mediu, APM
  sk: ochrana životného prostredia
  sl: varstvo okolja, ekolog, okoljevarstvo
  sv: miljöskydd, miljövård, miljövänlig, Naturvårdsverket, miljöarbete
  see: environment, nature conservation, sustainability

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
  see: weather, climate change

climate change:
  bg: изменение на климата, глобално затопляне, климатични промени, климатична криза, затопляне
  cs: změna klimatu, globální oteplování, klimatická změna, klimatická krize, oteplování
  da: klimaforandringer, global opvarmning, klimakrise, drivhuseffekt
  de: Klimawandel, Klimaschutz, Erderwärmung, Klimakrise, globale Erwärmung
  el: κλιματική αλλαγή, υπερθέρμανση του πλανήτη, κλιματική κρίση, υπερθέρμανση, παγκόσμια θέρμανση
  en: climate change, global warming, climate action, climate crisis, climate emergency, global heating
  es: cambio climático, calentamiento global, crisis climática, emergencia climática
  et: kliimamuutus, kliimasoojenemine, kliimakriis, globaalne soojenemine, kliimamuutused, kliimasoojenemise, kliimakriisi
  fi: ilmastonmuutos, ilmaston lämpeneminen, ilmastokriisi, ilmastotoimet, lämpeneminen, ilmastonmuutoksen, lämpenemisen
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
  see: climate, greenhouse gas, climate adaptation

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
  fr: adaptation au changement climatique, adaptation climatique, PNACC
  ga: oiriúnú don athrú aeráide
  hr: prilagodba klimatskim promjenama
  hu: alkalmazkodás az éghajlatváltozáshoz, klímaadaptáció
  it: adattamento ai cambiamenti climatici, adattamento climatico, PNACC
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
  see: climate change, heatwave, flood

climate neutrality:
  bg: климатична неутралност, декарбонизация, Зелена сделка, въглероден неутралитет
  cs: klimatická neutralita, uhlíková neutralita, dekarbonizace, Green Deal, bezemisní
  da: klimaneutralitet, CO2-neutral, klimaneutral, netto nul, dekarbonisering
  de: Klimaneutralität, klimaneutral, Dekarbonisierung, CO2-neutral, Netto-Null, Kohlenstoffneutralität
  el: κλιματική ουδετερότητα, απανθρακοποίηση, μηδενικές εκπομπές, net zero
  en: climate neutrality, carbon neutral, net zero, decarbonisation, zero emissions
  es: neutralidad climática, neutralidad de carbono, descarbonización, cero emisiones, emisiones netas cero, descarbonizar
  et: kliimaneutraalsus, süsinikuneutraalsus, süsinikuneutraalne, kliimaneutraalne
  fi: hiilineutraalius, ilmastoneutraalius, hiilineutraali, nettonolla, ilmastoneutraali, hiilineutraaliuden, ilmastoneutraaliuden
  fr: neutralité carbone, neutralité climatique, décarbonation, zéro émission, net zéro
  ga: neodracht aeráide, neodracht ó thaobh carbóin
  hr: klimatska neutralnost, dekarbonizacija, Zeleni plan, ugljična neutralnost
  hu: klímasemlegesség, karbonsemlegesség, dekarbonizáció, klímasemleges, karbonsemleges, nettó nulla
  it: neutralità climatica, neutralità carbonica, decarbonizzazione, emissioni zero, carbon neutral, zero emissioni
  lt: neutralumas klimatui, dekarbonizacija, klimatui neutralus
  lv: klimatneitralitāte, dekarbonizācija, klimatneitrāls
  mt: newtralità klimatika, dekarbonizzazzjoni, żero emissjonijiet
  nl: klimaatneutraliteit, klimaatneutraal, decarbonisatie, CO2-neutraal, netto nul, nuluitstoot
  pl: neutralność klimatyczna, dekarbonizacja, zeroemisyjność, bezemisyjny, Zielony Ład
  pt: neutralidade climática, neutralidade carbónica, descarbonização, emissões zero, zero emissões, descarbonizar
  ro: neutralitate climatică, decarbonizare, zero emisii, emisii zero, net zero
  sk: klimatická neutralita, uhlíková neutralita, dekarbonizácia, Green Deal, bezemisný, dekarbonizácií
  sl: podnebna nevtralnost, ogljična nevtralnost, razogljičenje, dekarbonizacija, brezogljičen, zeleni dogovor
  sv: klimatneutralitet, klimatneutral, nettonoll, fossilfri, koldioxidneutral
  see: climate change, greenhouse gas

greenhouse gas:
  bg: парникови газове, емисии на CO2, въглероден диоксид, CO2, емисии
  cs: skleníkové plyny, emise CO2, oxid uhličitý, CO2, emise, skleníkový plyn
  da: drivhusgas, CO2-udledning, kuldioxid, CO2, drivhusgasser, drivhusgasudledning, CO2-udslip, carbondioxid
  de: Treibhausgas, CO2-Emissionen, Kohlendioxid, CO2, THG, Treibhausgasemissionen
  el: αέρια του θερμοκηπίου, εκπομπές CO2, διοξείδιο του άνθρακα, CO2, αέριο του θερμοκηπίου, εκπομπές ρύπων
  en: greenhouse gas, CO2 emissions, carbon dioxide, CO2, greenhouse gases, carbon emissions, GHG
  es: gases de efecto invernadero, emisiones de CO2, dióxido de carbono, CO2, GEI, emisiones de carbono
  et: kasvuhoonegaasid, CO2 heide, süsinikdioksiid, CO2, heitkogus
  fi: kasvihuonekaasu, hiilidioksidipäästöt, päästöt, CO2, kasvihuonekaasupäästöt, CO2-päästöt
  fr: gaz à effet de serre, émissions de CO2, dioxyde de carbone, CO2, GES, émissions de carbone, gaz carbonique
  ga: gás ceaptha teasa, astaíochtaí CO2, dé-ocsaíd charbóin, CO2, gásanna ceaptha teasa, astaíochtaí carbóin
  hr: staklenički plinovi, emisije CO2, ugljikov dioksid, CO2, emisije
  hu: üvegházhatású gáz, CO2-kibocsátás, szén-dioxid, CO2, üvegházgáz, szén-dioxid-kibocsátás
  it: gas serra, gas a effetto serra, emissioni di CO2, CO2, anidride carbonica, gas climalteranti, emissioni serra
  lt: šiltnamio efektą sukeliančios dujos, CO2 emisijos, anglies dioksidas, CO2, šiltnamio dujos, ŠESD
  lv: siltumnīcefekta gāzes, CO2 emisijas, oglekļa dioksīds, CO2, SEG emisijas
  mt: gass serra, emissjonijiet ta' CO2, dijossidu tal-karbonju, CO2, emissjonijiet tal-karbonju
  nl: broeikasgas, CO2-uitstoot, koolstofdioxide, CO2, broeikasgassen, broeikasgasemissies, CO2-emissie
  pl: gazy cieplarniane, emisja CO2, dwutlenek węgla, CO2, emisja gazów, ?emisje
  pt: gases com efeito de estufa, emissões de CO2, dióxido de carbono, CO2, GEE, gases de estufa, gás carbónico
  ro: gaze cu efect de seră, emisii de CO2, dioxid de carbon, CO2, emisii de carbon, emisii
  sk: skleníkové plyny, emisie CO2, oxid uhličitý, CO2, emisie, skleníkový plyn
  sl: toplogredni plini, emisije CO2, ogljikov dioksid, CO2, emisije
  sv: växthusgas, koldioxidutsläpp, koldioxid, CO2, växthusgaser, utsläpp av växthusgaser, klimatutsläpp
  see: climate change, carbon footprint, emissions trading

carbon footprint:
  bg: въглероден отпечатък, екологичен отпечатък
  cs: uhlíková stopa, ekologická stopa, uhlíkový otisk
  da: CO2-aftryk, klimaaftryk, klimaregnskab, livscyklusanalyse, LCA, CO2-regnskab, CO2-beregner
  de: CO2-Fußabdruck, CO2-Bilanz, ökologischer Fußabdruck, Ökobilanz, Klimabilanz, CO2-Rechner
  el: αποτύπωμα άνθρακα, οικολογικό αποτύπωμα, ανθρακικό αποτύπωμα
  en: carbon footprint, ecological footprint, life cycle assessment, LCA, CO2 footprint, carbon calculator
  es: huella de carbono, huella ecológica, análisis de ciclo de vida, huella de CO2, calcular huella
  et: süsiniku jalajälg, ökoloogiline jalajälg, CO2 jalajälg, süsinikujalajälg
  fi: hiilijalanjälki, elinkaariarviointi, hiilijalanjälkilaskuri, päästölaskuri, LCA, ympäristöjalanjälki, hiilijalanjäljen
  fr: empreinte carbone, bilan carbone, analyse du cycle de vie, bilan GES, empreinte CO2, calculer son empreinte, ACV
  ga: lorg carbóin
  hr: ugljični otisak, ekološki otisak
  hu: karbonlábnyom, ökológiai lábnyom, életciklus-elemzés, karbonkalkulátor, ökolábnyom, LCA, karbonlábnyomok
  it: impronta di carbonio, impronta ecologica, analisi del ciclo di vita, carbon footprint, LCA
  lt: anglies pėdsakas, ekologinis pėdsakas, CO2 pėdsakas
  lv: oglekļa pēda, ekoloģiskā pēda, CO2 pēda
  mt: impronta tal-karbonju
  nl: koolstofvoetafdruk, CO2-voetafdruk, levenscyclusanalyse, ecologische voetafdruk, LCA, CO2-calculator
  pl: ślad węglowy, ślad ekologiczny, ślad CO2
  pt: pegada de carbono, pegada ecológica, análise do ciclo de vida, pegada de CO2, calcular pegada, ACV
  ro: amprentă de carbon, amprentă ecologică, calcul amprentă carbon
  sk: uhlíková stopa, ekologická stopa
  sl: ogljični odtis, okoljski odtis
  sv: koldioxidavtryck, klimatavtryck, livscykelanalys, klimatpåverkan, LCA, ekologiskt fotavtryck, klimatkalkylator
  see: greenhouse gas, sustainability

sustainability:
  bg: устойчиво развитие, устойчивост, устойчив
  cs: udržitelnost, udržitelný rozvoj, udržitelný
  da: bæredygtighed, bæredygtig udvikling
  de: Nachhaltigkeit, nachhaltige Entwicklung, nachhaltig, ökologische Nachhaltigkeit, ?grün
  el: βιωσιμότητα, αειφορία, βιώσιμη ανάπτυξη, βιώσιμος, αειφόρος ανάπτυξη
  en: sustainability, sustainable development, SDG, sustainable living
  es: sostenibilidad, desarrollo sostenible, ODS, sostenible, sustentable
  et: kestlikkus, jätkusuutlikkus, säästev areng, jätkusuutlik, kestlik, säästlik
  fi: kestävyys, kestävä kehitys, kestävä, vastuullisuus, ekologisuus, kestävyyden, vastuullisuuden
  fr: développement durable, durabilité, ODD, durable, développement soutenable
  ga: inbhuanaitheacht, forbairt inbhuanaithe, inbhuanaithe, buanú, buanaithe
  hr: održivost, održivi razvoj, održiv
  hu: fenntarthatóság, fenntartható fejlődés, fenntartható, ?zöld
  it: sostenibilità, sviluppo sostenibile, sostenibile, ecosostenibile, sostenibilità ambientale
  lt: tvarumas, darnus vystymasis, tvarus, darnumas
  lv: ilgtspēja, ilgtspējīga attīstība, ilgtspējīgs, ilgtspējība
  mt: sostenibbiltà, żvilupp sostenibbli, sostenibbli, sostenibilità
  nl: duurzaamheid, duurzame ontwikkeling, verduurzaming, groener
  pl: zrównoważony rozwój, zrównoważony
  pt: sustentabilidade, desenvolvimento sustentável, sustentável, sustentáveis
  ro: sustenabilitate, dezvoltare durabilă, durabil
  sk: udržateľnosť, udržateľný rozvoj, udržateľný
  sl: trajnost, trajnostni razvoj, trajnosten, trajnostni, vzdržnost
  sv: hållbarhet, hållbar utveckling, hållbar, hållbart, hållbarhetsarbete
  see: environmental protection, circular economy

weather:
  bg: времето, метеорология, метеорологични данни, ?време, метеорологичен, НИМХ, синоптик
  cs: počasí, meteorologie, meteorolog, ČHMÚ, meteorologický
  da: vejr, meteorologi, vejrdata, DMI
  de: Wetter, Meteorologie, Wetterdaten, Wetterdienst, DWD
  el: καιρός, μετεωρολογία, καιρικές συνθήκες, μετεωρολογικά δεδομένα, ΕΜΥ
  en: weather, meteorology, weather data, current weather, weather today
  es: meteorología, tiempo meteorológico, datos meteorológicos, ?tiempo, meteo, AEMET, qué tiempo hace
  et: ilm, ilmastikuandmed, meteoroloogia, ilmaandmed, ilmastik, ilmateenistus
  fi: sää, säätiedot, meteorologia, säähavainnot, Ilmatieteen laitos, ilmat, säätila
  fr: météo, météorologie, données météorologiques, Météo-France
  ga: aimsir, meitéareolaíocht, aimsire, Met Éireann, meitéareolaíochta
  hr: meteorologija, vremenske prilike, ?vrijeme, DHMZ, meteorolog, vremenski podaci, meteorolozi
  hu: időjárás, meteorológia, időjárási adatok, OMSZ, HungaroMet, meteorológiai
  it: meteorologia, dati meteo, meteo, ?tempo, che tempo fa, condizioni meteo
  lt: orai, meteorologija, oro sąlygos, meteorologinis
  lv: laikapstākļi, meteoroloģija, laiks ārā, meteo, LVĢMC
  mt: temp, meteoroloġija, meteo
  nl: ?weer, meteorologie, weergegevens, KNMI, KMI, weersomstandigheden
  pl: pogoda, meteorologia, IMGW
  pt: meteorologia, estado do tempo, dados meteorológicos, ?tempo, IPMA, tempo hoje, meteo
  ro: meteorologie, vreme, date meteorologice, meteo, ANM, cum e vremea, vremea azi
  sk: počasie, meteorológia, SHMÚ, meteorológií
  sl: meteorologija, vremenski podatki, ?vreme, vremenski, ARSO, meteorolog
  sv: väder, meteorologi, väderdata, vädret, SMHI, ?väderlek
  see: weather forecast, climate, temperature

weather forecast:
  bg: прогноза за времето, времето утре, прогноза времето
  cs: předpověď počasí, počasí na zítra, počasí na víkend
  da: vejrudsigt, vejrprognose, vejret i morgen, vejrapp
  de: Wettervorhersage, Wetterbericht, Wetterprognose, Wetter morgen, Wetter-App
  el: πρόγνωση καιρού, δελτίο καιρού, πρόβλεψη καιρού, καιρός αύριο
  en: weather forecast, weather prediction, weather tomorrow, forecast weather, weather outlook
  es: previsión meteorológica, pronóstico del tiempo, el tiempo mañana, predicción meteorológica, previsión del tiempo, pronóstico meteorológico
  et: ilmaennustus, ilmaprognoos, ilmateade, homne ilm, ilmateated
  fi: sääennuste, säätiedotus, huomisen sää, säätiedotuksen
  fr: prévisions météo, prévision météorologique, bulletin météo, météo demain
  ga: réamhaisnéis na haimsire, réamhaisnéis aimsire, aimsir amárach, tuar na haimsire
  hr: vremenska prognoza, prognoza vremena, vrijeme sutra
  hu: időjárás-előrejelzés, holnapi időjárás, időkép, várható időjárás
  it: previsioni meteo, previsioni del tempo, meteo domani, bollettino meteo
  lt: orų prognozė, oras rytoj
  lv: laika prognoze, laikapstākļu prognoze, laika ziņas, laiks rīt
  mt: tbassir tat-temp, it-temp għada
  nl: weersverwachting, weersvoorspelling, weerbericht, weervoorspelling, weer morgen, weerapp
  pl: prognoza pogody, pogoda na weekend
  pt: previsão do tempo, previsão meteorológica, tempo amanhã, previsões meteorológicas, boletim meteorológico
  ro: prognoză meteo, prognoza vremii, vremea mâine
  sk: predpoveď počasia, počasie na zajtra, počasie na víkend
  sl: vremenska napoved, vreme jutri, napoved vremena, vreme za vikend
  sv: väderprognos, väderleksrapport, väderprognoser, vädret imorgon, väderapp, väderutsikter
  see: weather, weather warning

weather warning:
  bg: предупреждение за опасно време, жълт код, оранжев код, предупреждения за времето
  cs: výstraha před počasím, meteorologická výstraha, výstraha, výstrahy ČHMÚ
  da: vejrvarsel, varsel om farligt vejr, stormvarsel, skybrudsvarsel
  de: Unwetterwarnung, Wetterwarnung, Unwetter, Sturmwarnung
  el: έκτακτο δελτίο επιδείνωσης καιρού, προειδοποίηση καιρού, κακοκαιρία, έκτακτο δελτίο
  en: weather warning, severe weather alert, storm warning, severe weather, weather alert
  es: aviso meteorológico, alerta meteorológica, alerta naranja, alerta roja, alerta amarilla
  et: ilmahoiatus, tormihoiatus, ilmahoiatused, tormihoiatused
  fi: säävaroitus, myrskyvaroitus, varoitukset säästä, säävaroituksen, myrskyvaroituksen
  fr: vigilance météo, alerte météo, vigilance orange, alerte orages, alerte rouge
  ga: rabhadh aimsire, rabhadh stoirme, rabhaidh aimsire
  hr: meteorološko upozorenje, meteoalarm, upozorenja DHMZ, upozorenje na nevrijeme
  hu: időjárási riasztás, viharjelzés, viharriasztás, narancs riasztás
  it: allerta meteo, allerta rossa, allerta arancione, allerta gialla
  lt: įspėjimas apie orus, pavojingi meteorologiniai reiškiniai, audros įspėjimas
  lv: laikapstākļu brīdinājums, vētras brīdinājums
  mt: twissija tat-temp, twissijiet tat-temp
  nl: weerwaarschuwing, weeralarm, code rood, noodweer, code oranje
  pl: ostrzeżenie meteorologiczne, alert pogodowy, ostrzeżenia pogodowe, alert RCB, ostrzeżenia IMGW
  pt: aviso meteorológico, alerta meteorológico, alerta laranja, alerta vermelho, alerta amarelo
  ro: avertizare meteo, cod portocaliu, cod roșu, cod galben, avertizări meteo, alertă meteo
  sk: výstraha pred počasím, meteorologická výstraha, výstraha, výstrahy SHMÚ
  sl: vremensko opozorilo, alarm za neurje
  sv: vädervarning, klass 3-varning, oväder, stormvarning
  see: weather forecast, storm, civil protection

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
  pl: radar pogodowy, radar opadów, radar burzowy, mapa burz
  pt: radar meteorológico, radar de chuva
  ro: radar meteorologic, radar meteo, radar ploaie
  sk: meteorologický radar, zrážkový radar, radar zrážok, búrkový radar
  sl: vremenski radar, radarska slika padavin, radar padavin
  sv: väderradar, regnradar
  see: weather, precipitation

temperature:
  bg: температура, температура на въздуха, градуси
  cs: teplota, teplota vzduchu, stupně
  da: temperatur, lufttemperatur, varmegrader, grader
  de: Temperatur, Lufttemperatur, Außentemperatur, Grad Celsius, Temperaturverlauf
  el: θερμοκρασία, θερμοκρασίες, ζέστη, βαθμοί Κελσίου
  en: temperature, air temperature, ?degrees, ?warm
  es: temperatura, ?grados, ?calor, termómetro
  et: temperatuur, õhutemperatuur, soojakraad, külm
  fi: lämpötila, ilman lämpötila, asteet, lämpömittari
  fr: température, ?degrés, thermomètre
  ga: teocht, fuacht, teochta, fuachta
  hr: temperatura, temperatura zraka, stupnjevi
  hu: hőmérséklet, léghőmérséklet, hőmérsékletek, hőfok, celsius, léghőmérsékletek
  it: temperatura, ?gradi, ?caldo
  lt: temperatūra, oro temperatūra, karštis, laipsniai, karščio
  lv: temperatūra, gaisa temperatūra, karstums, grādi
  mt: temperatura, sħana, kesħa
  nl: temperatuur, luchttemperatuur, graden Celsius, ?graden
  pl: temperatura, temperatura powietrza, ?stopnie
  pt: temperatura, ?graus, ?calor
  ro: temperatură, ?grade, termometru
  sk: teplota, teplota vzduchu, stupne
  sl: temperatura, temperatura zraka, stopinje
  sv: temperatur, lufttemperatur, utetemperatur, grader
  see: weather, heatwave

precipitation:
  bg: валежи, дъжд, дъждовен, дъждовни
  cs: srážky, déšť, déšť a srážky, pršet
  da: nedbør, regn, regnmængde, slud, regnvejr
  de: Niederschlag, Regen, Starkregen, Regenmenge, regnen, Niederschlagsmenge
  el: βροχόπτωση, υετός, βροχή
  en: precipitation, rain, rainfall, ?showers, rainy
  es: precipitación, precipitaciones, lluvia, llover, pluviometría, chubascos, lluvia acumulada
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
  nl: neerslag, regen, regenval, regenen, buien, neerslagtekort
  pl: opady, deszcz, opady deszczu, suma opadów
  pt: precipitação, chuva, pluviosidade, chover, aguaceiros
  ro: precipitații, ploaie, ploi, plouă, averse
  sk: zrážky, dážď, pršať, prší
  sl: padavine, dež, deževje, dežja, deževno
  sv: nederbörd, regn, regnmängd, skyfall
  see: weather, flood, drought

snow:
  bg: сняг, снежна покривка, снеговалеж, снегове
  cs: sníh, sněhová pokrývka, sněžení, sněhu, sníh na horách, sněhových pokrývek
  da: sne, snedybde, snefald, snevejr
  de: Schnee, Schneehöhe, Schneedecke, Schneefall, schneien
  el: χιόνι, χιονόπτωση
  en: snow, snow depth, snow cover, snowfall
  es: nieve, espesor de nieve, nevada
  et: lumi, lumikate, lumesadu
  fi: lumi, lumensyvyys, lumisade, lumitilanne, lumen, lumensyvyyden
  fr: neige, enneigement, hauteur de neige, chute de neige
  ga: sneachta
  hr: snijeg, snježni pokrivač, snijega, padanje snijega
  hu: hó, hóvastagság, havazás, havas, hóhelyzet, hóhelyzetek
  it: neve, innevamento, nevicata, neve fresca
  lt: sniegas, sniego danga, snigti
  lv: sniegs, sniega sega, sniegputenis
  mt: borra, silġ
  nl: sneeuw, sneeuwhoogte, sneeuwval
  pl: śnieg, pokrywa śnieżna, opady śniegu
  pt: neve, queda de neve, nevão
  ro: zăpadă, strat de zăpadă, ninsoare, ninsori, ninge, zăpezi
  sk: sneh, snehová pokrývka, sneženie, snehových pokrývok
  sl: sneg, snežna odeja, sneženje
  sv: snö, snödjup, snöfall, snöa, snödjupet
  see: weather, avalanche

wind:
  bg: вятър, скорост на вятъра, ветрове, сила на вятъра
  cs: vítr, rychlost větru, větru, síla větru
  da: vind, vindhastighed, vindstyrke, vindretning, blæst
  de: Wind, Windgeschwindigkeit, Windstärke, Windrichtung
  el: άνεμος, ταχύτητα ανέμου, μποφόρ
  en: wind, wind speed, gusts, gale
  es: viento, velocidad del viento, rachas de viento, vendaval
  et: tuul, tuulekiirus, tuuled
  fi: tuuli, tuulennopeus, tuulet, tuulen suunta, tuulinen, tuulennopeuden, tuulisen
  fr: vent, vitesse du vent, rafales, vents
  ga: gaoth, luas gaoithe, gaotha, gaoithe
  hr: vjetar, brzina vjetra, bura, jugo, vjetra, jačina vjetra
  hu: szélsebesség, szélirány, szél, széllökés, szeles, szélerősség
  it: vento, velocità del vento, raffiche, anemometro
  lt: vėjas, vėjo greitis
  lv: vējš, vēja ātrums
  mt: riħ, veloċità tar-riħ, irjieħ, rjieħ
  nl: wind, windsnelheid, windrichting, windstoten
  pl: wiatr, prędkość wiatru, siła wiatru
  pt: vento, velocidade do vento, rajadas, ventania
  ro: vânt, viteza vântului, vânturi, rafale
  sk: vietor, rýchlosť vetra, vetra, sila vetra
  sl: veter, hitrost vetra, vetra, burja, moč vetra
  sv: vind, vindhastighet, vindstyrka, vindriktning, blåst, blåsigt
  see: weather, storm, wind power

storm:
  bg: буря, ураган, градушка, гръмотевична буря, гръмотевици, мълния, гръм
  cs: bouřka, vichřice, krupobití, blesk, bouře, kroupy, vichr
  da: storm, uvejr, tordenvejr, hagl, orkan, torden, lyn
  de: Sturm, Gewitter, Hagel, ?Blitz, Orkan, Tornado
  el: καταιγίδα, κεραυνός, χαλάζι, ανεμοστρόβιλος
  en: storm, thunderstorm, hail, lightning, hurricane, tornado, thunder
  es: tormenta, granizo, ?rayos, borrasca, tempestad, huracán, DANA, relámpago, trueno
  et: torm, äike, rahe, äikesetorm, välk
  fi: myrsky, ukkonen, raekuuro, salama, ukonilma, rajuilma, ukkosen, hirmumyrsky
  fr: tempête, orage, grêle, foudre, ouragan, cyclone
  ga: stoirm, stoirm thoirní, clocha sneachta, tintreach, stoirmeacha, spéirling
  hr: oluja, nevrijeme, tuča, grmljavina, grom, olujni, grmljavinsko nevrijeme
  hu: vihar, zivatar, jégeső, villámlás, villám, orkán, villámok
  it: temporale, tempesta, grandine, fulmini, uragano, tromba d'aria, burrasca
  lt: audra, perkūnija, kruša, žaibas, uraganas, viesulas
  lv: vētra, negaiss, krusa, zibens, viesulis, pērkons
  mt: maltempata, tempesta, silġ tax-xita, sajjetti, riefnu
  nl: storm, onweer, hagel, bliksem, orkaan, wervelwind, windhoos
  pl: burza, wichura, gradobicie, piorun, ?grad, orkan
  pt: tempestade, trovoada, granizo, relâmpago, temporal, furacão, ?raios
  ro: furtună, grindină, fulger, fulgere, uragan, tornadă, vijelie
  sk: búrka, víchrica, krupobitie, blesk, krúpy, víchor, orkán
  sl: nevihta, neurje, toča, strela, vihar, grom
  sv: storm, åska, hagel, blixt, åskväder, orkan
  see: weather warning, wind, disaster

fog:
  bg: мъгла, видимост
  cs: mlha, dohlednost
  da: tåge, sigtbarhed
  de: Nebel, Sichtweite
  el: ομίχλη, ορατότητα
  en: fog, mist, ?visibility
  es: niebla, visibilidad meteorológica, neblina, bruma
  et: udu, nähtavus
  fi: sumu, näkyvyys, näkyvyyden
  fr: brouillard, visibilité météorologique, brume
  ga: ceo
  hr: magla, vidljivost
  hu: köd, látótávolság
  it: nebbia, visibilità atmosferica, foschia
  lt: rūkas, matomumas
  lv: migla, redzamība
  mt: ċpar, viżibbiltà
  nl: mist, zicht in mist
  pl: mgła, widzialność, mgieł, ?widoczność
  pt: nevoeiro, neblina, bruma
  ro: ceață, cețuri
  sk: hmla, dohľadnosť
  sl: megla, vidnost, megel
  sv: dimma, siktförhållanden
  see: weather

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

humidity:
  bg: влажност на въздуха, атмосферно налягане, влажност, влага, налягане
  cs: vlhkost vzduchu, tlak vzduchu, vlhkost, tlak
  da: luftfugtighed, lufttryk
  de: Luftfeuchtigkeit, Luftdruck
  el: υγρασία, ατμοσφαιρική πίεση
  en: humidity, air pressure, atmospheric pressure
  es: humedad del aire, humedad relativa, presión atmosférica, humedad, barómetro
  et: õhuniiskus, õhurõhk, õhurõhu
  fi: ilmankosteus, ilmanpaine, ilmankosteuden
  fr: humidité de l'air, pression atmosphérique, humidité, baromètre
  ga: bogthaise, brú an aeir
  hr: vlažnost zraka, tlak zraka, vlaga, tlak, vlažnost
  hu: páratartalom, légnyomás, páratartalmi
  it: umidità, pressione atmosferica
  lt: oro drėgmė, atmosferos slėgis
  lv: gaisa mitrums, atmosfēras spiediens
  mt: umdità, pressjoni atmosferika
  nl: luchtvochtigheid, luchtdruk
  pl: wilgotność powietrza, ciśnienie atmosferyczne, wilgotność, ?ciśnienie
  pt: humidade do ar, pressão atmosférica
  ro: umiditate, presiune atmosferică
  sk: vlhkosť vzduchu, tlak vzduchu, vlhkosť, tlak
  sl: vlažnost zraka, zračni tlak, vlaga, tlak, vlažnost
  sv: luftfuktighet, lufttryck
  see: weather, temperature

solar radiation:
  bg: слънчева радиация, слънчево греене, UV индекс, слънце, UV лъчение, слънчев
  cs: sluneční záření, sluneční svit, UV index, slunce, záření UV
  da: solstråling, solskinstimer, UV-indeks
  de: Sonnenstrahlung, Globalstrahlung, Sonnenscheindauer, UV-Index
  el: ηλιακή ακτινοβολία, ηλιοφάνεια, δείκτης UV, ήλιος
  en: solar radiation, irradiance, sunshine, UV index, sunlight, UV, sunshine hours
  es: radiación solar, irradiancia, horas de sol, índice UV, ?sol, rayos UV, ultravioleta
  et: päikesekiirgus, päikesepaiste, UV-indeks, UV kiirgus
  fi: auringonsäteily, auringonpaiste, UV-indeksi
  fr: rayonnement solaire, ensoleillement, indice UV, ?soleil, UV
  ga: radaíocht ghréine, solas na gréine, grian
  hr: sunčevo zračenje, osunčanost, UV indeks, sunce, UV zračenje
  hu: napsugárzás, napsütés, UV-index
  it: radiazione solare, irraggiamento, soleggiamento, indice UV, raggi UV, ore di sole, ?sole
  lt: saulės spinduliuotė, saulės spindėjimas, UV indeksas, saulė, saulėtekis
  lv: saules radiācija, saules starojums, UV indekss, saule, saullēkts
  mt: radjazzjoni solari, indiċi UV, xemx
  nl: zonnestraling, zonneschijn, uv-index, zonuren, zonkracht
  pl: promieniowanie słoneczne, nasłonecznienie, indeks UV, słońce, usłonecznienie, promieniowanie UV
  pt: radiação solar, insolação, índice UV, raios UV, ultravioleta, horas de sol, ?sol
  ro: radiație solară, iradianță, indice UV, ?soare, raze UV, ore de soare
  sk: slnečné žiarenie, slnečný svit, UV index, slnko, slnečný, UV žiarenie
  sl: sončno sevanje, sončno obsevanje, UV-indeks, sonce, UV sevanje, sončno
  sv: solinstrålning, solstrålning, UV-index, soltimmar, UV-strålning, solsken
  see: weather, solar power

frost:
  bg: слана, поледица, заледяване, мраз, заледен път
  cs: mráz, námraza, ledovka, náledí, mrazík, ledovek
  da: frost, isglat, glatføre, frostgrader, islag
  de: Frost, Glatteis, Eisglätte, Bodenfrost
  el: παγετός, πάγος στο οδόστρωμα, παγωνιά, ολισθηρότητα
  en: frost, black ice, ?ice, ?freezing, icy
  es: helada, hielo en la calzada, ?hielo, escarcha
  et: öökülm, jäide, kiilasjää, libedus
  fi: halla, pakkanen, liukkaus, pakkaset, jäätyminen, liukkaat kelit, liukkauksen
  fr: gel, gelée, verglas, gel tardif, ?froid
  ga: sioc, oighear dubh
  hr: mraz, poledica, led na cesti
  hu: fagy, jegesedés, ónos eső, jeges út, síkosság
  it: gelo, gelata, gelicidio, ?ghiaccio, brina
  lt: šalna, plikledis, lijundra, plikšala, plikledžio
  lv: sals, salna, apledojums, apledojis ceļš
  mt: ġlata
  nl: vorst, nachtvorst, ijzel, vriezen, gladheid, ijzelgevaar
  pl: mróz, przymrozek, gołoledź, przymrozki
  pt: geada, gelo na estrada, ?gelo, frio extremo
  ro: îngheț, polei, brumă, ?ger, ?gheață, înghețuri
  sk: mráz, námraza, poľadovica, mrazík
  sl: pozeba, poledica, zmrzal, mraz, slana, žled
  sv: frost, halka, frysa, isgata, ishalka, minusgrader
  see: weather, snow

heatwave:
  bg: гореща вълна, горещина, жега
  cs: vlna veder, horko, vedro, horek, veder
  da: hedebølge, varmebølge, hedeslag, hede
  de: Hitzewelle, Hitze, Hitzeaktionsplan, heiß, Hitzeschutz, Hitzetage
  el: καύσωνας
  en: heatwave, extreme heat, heat wave, hot weather
  es: ola de calor, olas de calor, calor extremo, golpe de calor
  et: kuumalaine
  fi: helleaalto, helle, helteet, kuumuus, helleaallon, kuumuuden
  fr: canicule, vague de chaleur, fortes chaleurs, plan canicule
  ga: tonn teasa
  hr: toplinski val, vrućina
  hu: hőhullám, hőség, kánikula, forróság, hőségriadó, hőségriasztás, hőhullámok
  it: ondata di calore, caldo estremo, bollino rosso caldo
  lt: karščio banga
  lv: karstuma vilnis
  mt: mewġa tas-sħana
  nl: hittegolf, hitte, hitteplan, tropische dagen
  pl: fala upałów, upał, gorąco
  pt: onda de calor, ondas de calor, calor extremo, vaga de calor
  ro: val de căldură, caniculă, valuri de căldură, arșiță
  sk: vlna horúčav, horúčavy, teplo vonku
  sl: vročinski val, vročina, vročinski valovi
  sv: värmebölja, hetta, värmevarning
  see: temperature, urban heat island, drought

urban heat island:
  bg: градски топлинен остров
  cs: městský tepelný ostrov, tepelný ostrov
  da: varmeø, urban heat island
  de: Hitzeinsel, Stadtklima, Wärmeinsel, Hitzeinseln, Hitzestress, Klimakarte
  el: αστική θερμική νησίδα, θερμική νησίδα
  en: urban heat island, urban climate, cool places
  es: isla de calor urbana, refugio climático, isla de calor
  et: linna soojussaar
  fi: lämpösaareke, kaupunki-ilmasto
  fr: îlot de chaleur urbain, îlot de fraîcheur, îlots de chaleur
  ga: oileán teasa uirbeach
  hr: gradski toplinski otok
  hu: városi hősziget
  it: isola di calore, isola di calore urbana
  lt: miesto šilumos sala
  lv: pilsētas siltumsala
  mt: gżira tas-sħana urbana
  nl: hitte-eiland, hittestress, stedelijk hitte-eiland, hittekaart
  pl: miejska wyspa ciepła, wyspy ciepła
  pt: ilha de calor urbana, ilhas de calor, ilha de calor
  ro: insulă de căldură urbană, insule de căldură
  sk: mestský tepelný ostrov
  sl: mestni toplotni otok
  sv: urban värmeö, värmeö
  see: heatwave, climate adaptation

drought:
  bg: суша, недостиг на вода, засушаване, безводие
  cs: sucho, nedostatek vody, sucha, vyschnutí
  da: tørke, vandmangel, tørt, vandingsforbud
  de: Dürre, Trockenheit, Wassermangel, Niedrigwasser
  el: ξηρασία, λειψυδρία, έλλειψη νερού, ανομβρία
  en: drought, water scarcity, water shortage, hosepipe ban
  es: sequía, escasez de agua, restricciones de agua, falta de agua
  et: põud
  fi: kuivuus, kuivuudet, kuiva kausi
  fr: sécheresse, pénurie d'eau, restrictions d'eau, manque d'eau
  ga: triomach
  hr: suša, nestašica vode
  hu: aszály, szárazság, vízhiány, száraz, aszályos
  it: siccità, carenza idrica, crisi idrica, mancanza d'acqua
  lt: sausra
  lv: sausums, ūdens trūkums
  mt: nixfa, skarsezza tal-ilma
  nl: droogte, watertekort, droog, laagwater
  pl: susza, niedobór wody, brak wody
  pt: seca, escassez de água, falta de água
  ro: secetă, deficit de apă, lipsa apei
  sk: sucho, nedostatok vody
  sl: suša, pomanjkanje vode
  sv: torka, vattenbrist, torrt, bevattningsförbud
  see: precipitation, water consumption

flood:
  bg: наводнение, наводнения, потоп
  cs: povodeň, záplava, povodně, velká voda
  da: oversvømmelse, stormflod, vand i kælderen, højvande, oversvømmelsesrisiko, oversvømmelsesrisici
  de: Hochwasser, Überschwemmung, Flut, Überflutung, Hochwasserschutz, Hochwassergefahr, Überschwemmungsgebiet
  el: πλημμύρα, πλημμυρικός κίνδυνος
  en: flood, flooding, flood risk, floodplain, flood map
  es: inundación, riada, crecida, inundaciones, zona inundable, gota fría, desbordamiento
  et: üleujutus, üleujutused, uputus
  fi: tulva, tulvariski, tulvakartta
  fr: inondation, crue, zone inondable, PPRI
  ga: tuile, tuilte
  hr: poplava, poplavno područje
  hu: árvíz, belvíz, elöntés, árvízveszély, árvízvédelem, árvízvédelmi
  it: alluvione, inondazione, esondazione, allagamento, piena fiume, rischio alluvioni
  lt: potvynis, užliejimas
  lv: plūdi, applūšana
  mt: għargħar
  nl: overstroming, hoogwater, overstromingsgevaar, waterschade, wateroverlast
  pl: powódź, podtopienie, zalanie, powodzie, powodziowy
  pt: inundação, cheias, ?cheia, inundações, enchente, alagamento
  ro: inundație, viitură, inundații, zone inundabile, risc de inundații
  sk: povodeň, záplava, povodne
  sl: poplava, poplavna nevarnost, poplavno območje
  sv: översvämning, högt vatten, översvämningskarta, översvämningsrisk
  see: disaster, water level, precipitation, river

wildfire:
  bg: горски пожар
  cs: lesní požár
  da: skovbrand, naturbrand, afbrændingsforbud, markbrand
  de: Waldbrand, Waldbrandgefahr, Flächenbrand, Waldbrandgefahrenstufe, Waldbrände
  el: δασική πυρκαγιά, δασικές πυρκαγιές, πυρκαγιές δασών
  en: wildfire, forest fire, bushfire
  es: incendio forestal, fuego forestal
  et: metsatulekahju, tuleoht, kulupõleng, metsapõleng
  fi: metsäpalo, maastopalo, metsäpalovaroitus, ruohikkopalovaroitus, metsäpalovaroituksen, ruohikkopalovaroituksen
  fr: feu de forêt, incendie de forêt, feux de forêt, débroussaillement
  ga: falscaoil, tine foraoise, tine sléibhe, dóiteán foraoise
  hr: šumski požar, požari na otvorenom
  hu: erdőtűz, tűzgyújtási tilalom, bozóttűz, tűzgyújtás
  it: incendio boschivo, incendi boschivi
  lt: miško gaisras, gaisrai miške
  lv: meža ugunsgrēks, kūlas dedzināšana
  mt: nirien fil-foresti, nar fil-foresta, nirien
  nl: bosbrand, natuurbrand, heidebrand
  pl: pożar lasu, zagrożenie pożarowe lasu
  pt: incêndio florestal, incêndio rural, incêndios florestais, incêndios rurais, queimadas, fogo florestal
  ro: incendiu de pădure, incendiu de vegetație, incendii de pădure, incendii de vegetație, incendiu forestier
  sk: lesný požiar
  sl: gozdni požar, požar v naravi
  sv: skogsbrand, gräsbrand, eldningsförbud, brandrisk
  see: disaster, fire brigade, forest

earthquake:
  bg: земетресение, сеизмология, земетресения, трус
  cs: zemětřesení, seismologie, zemětřesení v Česku, otřesy
  da: jordskælv, seismologi, rystelser, jordrystelse
  de: Erdbeben, Seismologie, Erdstoß, seismisch
  el: σεισμός, σεισμολογία, σεισμικός
  en: earthquake, seismology, seismic activity, seismic, tremor
  es: terremoto, seísmo, sismología, sísmico, temblor
  et: maavärin, seismoloogia
  fi: maanjäristys, seismologia, maanjäristykset, järistys, järistyksen
  fr: séisme, tremblement de terre, sismologie, sismique
  ga: crith talún, seismeolaíocht, seismeolaíochta
  hr: potres, seizmologija, seizmološki
  hu: földrengés, szeizmológia, rengés, szeizmológiai
  it: terremoto, sisma, sismologia, sismico, scossa, INGV
  lt: žemės drebėjimas, seismologija
  lv: zemestrīce, seismoloģija
  mt: terremot, sismoloġija
  nl: aardbeving, seismologie, aardschok, seismisch
  pl: trzęsienie ziemi, sejsmologia, wstrząs, sejsmiczny
  pt: sismo, terramoto, sismologia, tremor de terra, terremoto, sísmico
  ro: cutremur, seism, seismologie, seismic, INFP, risc seismic
  sk: zemetrasenie, seizmológia, otrasy, seizmológií
  sl: potres, seizmologija, potresna varnost
  sv: jordbävning, jordskalv, seismologi, skalv
  see: disaster, volcano

volcano:
  bg: вулкан, вулканично изригване
  cs: sopka, vulkán, sopek
  da: vulkan, vulkanudbrud
  de: Vulkan, Vulkanausbruch
  el: ηφαίστειο
  en: volcano, volcanic eruption, volcanic, lava
  es: volcán, erupción volcánica, volcanes, lava
  et: vulkaan
  fi: tulivuori, tulivuorenpurkaus, tulivuorenpurkauksen
  fr: volcan, éruption volcanique
  ga: bolcán, bolcáin
  hr: vulkan, erupcija vulkana
  hu: vulkán, tűzhányó, vulkánok
  it: vulcano, eruzione vulcanica, vulcani, Etna
  lt: ugnikalnis, vulkanas
  lv: vulkāns
  mt: vulkan
  nl: vulkaan, vulkaanuitbarsting
  pl: wulkan, erupcja
  pt: vulcão, erupção vulcânica, vulcões, vulcânico, lava
  ro: vulcan, erupție vulcanică
  sk: sopka, vulkán, sopiek
  sl: vulkan, ognjenik
  sv: vulkan, vulkanutbrott
  see: earthquake, disaster

landslide:
  bg: свлачище, свлачища
  cs: sesuv půdy, sesuv
  da: jordskred, skred
  de: Erdrutsch, Hangrutsch, Mure, Steinschlag, Bergsturz, Schlammlawine, Erdrutsche, Rutschung
  el: κατολίσθηση
  en: landslide, rockfall, mudslide, rock fall
  es: deslizamiento de tierra, corrimiento de tierras, deslizamientos, desprendimientos, derrumbe, movimientos de ladera
  et: maalihe
  fi: maanvyöry, maanvyörymä
  fr: glissement de terrain, éboulement, chute de pierres
  ga: sciorradh talún
  hr: klizište, odron
  hu: földcsuszamlás
  it: frana, dissesto idrogeologico, smottamento, rischio frane, frane, franoso, fenomeni franosi, vincolo idrogeologico, assetto idrogeologico, IFFI
  lt: nuošliauža
  lv: zemes nogruvums, noslīdenis
  mt: żerżiq tal-art
  nl: aardverschuiving, modderstroom, grondverschuiving, aardverschuivingen
  pl: osuwisko, osuwiska
  pt: deslizamento de terras, derrocada, deslizamentos, aluimento de terras, desabamento
  ro: alunecare de teren, alunecări de teren, surpare
  sk: zosuv pôdy, zosuv
  sl: zemeljski plaz, usad, plazovi zemlje
  sv: jordskred, ?ras, ?skred, lerskred, slamström, ras och skred
  see: disaster, avalanche

avalanche:
  bg: лавина, лавинна опасност
  cs: lavina, lavinové nebezpečí
  da: lavine, lavinefare
  de: Lawine, Lawinenwarnung, Lawinenlagebericht, Lawinengefahr
  el: χιονοστιβάδα
  en: avalanche, avalanche bulletin, avalanche risk
  es: alud, avalancha, peligro de aludes
  et: laviin
  fi: lumivyöry
  fr: avalanche, bulletin avalanche, risque d'avalanche
  ga: maidhm shneachta
  hr: lavina, snježna lavina
  hu: lavina, lavinaveszély, lavinák
  it: valanga, bollettino valanghe, rischio valanghe
  lt: sniego lavina, griūtis, griūčių
  lv: lavīna, sniega lavīna
  mt: valanga
  nl: lawine, lawinegevaar
  pl: lawina, zagrożenie lawinowe
  pt: avalanche
  ro: avalanșă, risc de avalanșă, avalanșe
  sk: lavína, lavínové nebezpečenstvo
  sl: snežni plaz, plazovi, lavina, snežni plazovi
  sv: lavin, snölavin, lavinprognos, lavinfara
  see: snow, disaster

air quality:
  bg: качество на въздуха, чистота на въздуха, въздух, чист въздух
  cs: kvalita ovzduší, ovzduší, stav ovzduší, čistota ovzduší
  da: luftkvalitet, ren luft, luftmåling
  de: Luftqualität, Luftgüte, Luftmessnetz, saubere Luft, AQI, Luft, Luftwerte, Luftmesswerte
  el: ποιότητα του αέρα, ποιότητα ατμόσφαιρας
  en: air quality, air quality index, clean air, air quality today
  es: calidad del aire, aire limpio, índice de calidad del aire
  et: õhukvaliteet, õhu kvaliteet, õhuseire, õhukvaliteedi
  fi: ilmanlaatu, puhdas ilma, hengitysilma, ilmanlaadun
  fr: qualité de l'air, indice ATMO
  ga: cáilíocht an aeir
  hr: kvaliteta zraka, zrak, čistoća zraka
  hu: levegőminőség, légszennyezettség, tiszta levegő, levegő
  it: qualità dell'aria, aria pulita, indice qualità aria
  lt: oro kokybė, oro užterštumas
  lv: gaisa kvalitāte, gaisa monitorings
  mt: kwalità tal-arja
  nl: luchtkwaliteit, schone lucht, luchtmeting, luchtkwaliteitsindex
  pl: jakość powietrza, powietrze, stan powietrza, jakość powietrza dziś
  pt: qualidade do ar, ar limpo
  ro: calitatea aerului, aer curat
  sk: kvalita ovzdušia, ovzdušie, čistota ovzdušia
  sl: kakovost zraka, zrak, čist zrak
  sv: luftkvalitet, ren luft, luftmätning
  see: air pollution, particulate matter

air pollution:
  bg: замърсяване на въздуха, смог, мръсен въздух, замърсен въздух
  cs: znečištění ovzduší, smog, znečištění vzduchu
  da: luftforurening, udstødningsgas, smog, beskidt luft
  de: Luftverschmutzung, Luftschadstoffe, Smog, Feinstaubalarm, Abgase, schmutzige Luft
  el: ατμοσφαιρική ρύπανση, ρύπανση του αέρα, αιθαλομίχλη, καυσαέριο, ατμοσφαιρικοί ρύποι
  en: air pollution, air pollutants, smog
  es: contaminación atmosférica, contaminación del aire, polución, contaminación aérea, esmog, polución del aire
  et: õhusaaste, õhureostus, saastatud õhk, saastatud õhu
  fi: ilmansaasteet, ilman epäpuhtaudet, saastunut ilma, pakokaasut, savusumu
  fr: pollution de l'air, pollution atmosphérique, polluants atmosphériques, pic de pollution, smog
  ga: truailliú aeir
  hr: onečišćenje zraka, smog, zagađenje zraka
  hu: légszennyezés, szmog, kipufogógáz, füst, szennyezett levegő
  it: inquinamento atmosferico, inquinamento dell'aria, smog, superamento PM10, smog città
  lt: oro tarša, smogas
  lv: gaisa piesārņojums, smogs, piesārņots gaiss
  mt: tniġġis tal-arja
  nl: luchtverontreiniging, luchtvervuiling, smog, uitlaatgassen, vuile lucht
  pl: zanieczyszczenie powietrza, smog, zanieczyszczone powietrze
  pt: poluição atmosférica, poluição do ar, smog, ar poluído
  ro: poluarea aerului, poluare atmosferică, smog, aer poluat
  sk: znečistenie ovzdušia, smog
  sl: onesnaženost zraka, onesnaženje zraka, smog, onesnažen zrak
  sv: luftförorening, luftföroreningar, avgaser, smog, smutsig luft
  see: air quality, nitrogen dioxide, pollution

particulate matter:
  bg: фини прахови частици, ФПЧ, PM10, прах, PM2.5
  cs: prachové částice, polétavý prach, PM10, prach, PM2.5, polétavý
  da: partikelforurening, fine partikler, PM2.5, partikler, PM10
  de: Feinstaub, PM10, PM2.5, Feinstaubwerte, Feinstaubbelastung
  el: αιωρούμενα σωματίδια, μικροσωματίδια, PM10, μικροσωματίδια PM2.5, PM2.5
  en: particulate matter, fine dust, PM10, PM2.5
  es: partículas en suspensión, PM10, PM2.5, partículas finas, PM2, 5
  et: peenosakesed, peentolm, PM10, PM2.5
  fi: pienhiukkaset, hengitettävät hiukkaset, katupöly, PM2.5, hiukkaset
  fr: particules fines, PM10, PM2.5, poussières fines
  ga: cáithníní mínchuir, ábhar cáithníneach, PM10
  hr: lebdeće čestice, PM10, PM2.5, prašina, čestice
  hu: szálló por, PM10, PM2.5
  it: polveri sottili, particolato, PM10, PM2.5, PM 10, polveri fini
  lt: kietosios dalelės, smulkiosios dalelės, KD10, KD2.5, PM2.5, PM10
  lv: cietās daļiņas, smalkās daļiņas, PM10, PM2.5
  mt: partikuli fini, materja partikolata, PM10
  nl: fijnstof, PM10, PM2.5, fijn stof
  pl: pył zawieszony, PM10, PM2.5, pył PM10, pyły
  pt: partículas em suspensão, partículas finas, PM10, PM2.5, poeiras finas
  ro: particule în suspensie, pulberi în suspensie, PM10, PM2.5, particule fine, praf în aer
  sk: prachové častice, polietavý prach, PM10, prach, PM2.5
  sl: trdni delci, prašni delci, PM10, prah, delci, PM2.5
  sv: partiklar i luft, luftburna partiklar, PM10, PM2.5, partikelhalt
  see: air quality, air pollution

nitrogen dioxide:
  bg: азотен диоксид, азотни оксиди, NO2
  cs: oxid dusičitý, oxidy dusíku, NO2
  da: kvælstofdioxid, kvælstofoxider, NO2
  de: Stickstoffdioxid, Stickoxide, NO2
  el: διοξείδιο του αζώτου, οξείδια του αζώτου, NO2
  en: nitrogen dioxide, nitrogen oxides, NO2, NOx
  es: dióxido de nitrógeno, óxidos de nitrógeno, NO2
  et: lämmastikdioksiid, lämmastikoksiidid, NO2
  fi: typpidioksidi, typen oksidit, NO2
  fr: dioxyde d'azote, oxydes d'azote, NO2
  ga: dé-ocsaíd nítrigine, NO2
  hr: dušikov dioksid, dušikovi oksidi, NO2
  hu: nitrogén-dioxid, nitrogén-oxidok, NO2
  it: biossido di azoto, ossidi di azoto, NO2
  lt: azoto dioksidas, azoto oksidai, NO2
  lv: slāpekļa dioksīds, slāpekļa oksīdi, NO2
  mt: dijossidu tan-nitroġenu, NO2
  nl: stikstofdioxide, stikstofoxiden, NO2
  pl: dwutlenek azotu, tlenki azotu, NO2
  pt: dióxido de azoto, óxidos de azoto, NO2
  ro: dioxid de azot, oxizi de azot, NO2
  sk: oxid dusičitý, oxidy dusíka, NO2
  sl: dušikov dioksid, dušikovi oksidi, NO2
  sv: kvävedioxid, kväveoxider, NO2
  see: air pollution, air quality

ozone:
  bg: озон, озонов слой
  cs: ozon, přízemní ozon
  da: ozon, ozonlaget
  de: Ozon, Ozonschicht, bodennahes Ozon, Ozonwerte
  el: όζον, στιβάδα του όζοντος
  en: ozone, ozone layer, ground-level ozone
  es: ozono, capa de ozono
  et: osoon, osoonikiht
  fi: otsoni, otsonikerros, otsonikerroksen
  fr: ozone, couche d'ozone
  ga: ózón
  hr: ozon, ozonski omotač, prizemni ozon
  hu: ózon, ózonréteg
  it: ozono, strato di ozono
  lt: ozonas, ozono sluoksnis
  lv: ozons, ozona slānis
  mt: ożonu, saff tal-ożonu
  nl: ozon, ozonlaag
  pl: ozon, warstwa ozonowa
  pt: ozono, camada de ozono
  ro: ozon, strat de ozon
  sk: ozón, ozónová vrstva
  sl: ozon, ozonski plašč
  sv: ozon, ozonskiktet, marknära ozon
  see: air quality, air pollution

pollen:
  bg: полени, цветен прашец, поленов календар, алергия към полени
  cs: pyl, pylová předpověď, pylový kalendář, pylové zpravodajství
  da: pollen, pollental, høfeber, pollenvarsling, dagens pollental
  de: Pollen, Pollenflug, Heuschnupfen, Pollenflugkalender
  el: γύρη
  en: pollen, pollen count
  es: polen, niveles de polen
  et: õietolm
  fi: siitepöly, siitepölytiedote, heinänuha
  fr: pollen, pollens
  ga: pailin
  hr: pelud, peludna prognoza, peludni kalendar, alergija na pelud
  hu: pollen, pollenjelentés, pollenallergia, szénanátha, parlagfűpollen, pollenallergiák
  it: polline, pollini, aerobiologico
  lt: žiedadulkės
  lv: ziedputekšņi, putekšņi
  mt: polline, trab tal-fjuri
  nl: pollen, hooikoorts, pollenkalender, pollenverwachting
  pl: pyłki, pyłki roślin, pyłek, kalendarz pylenia, pylenie, pylenie roślin
  pt: pólen
  ro: polen
  sk: peľ, peľové spravodajstvo, peľová predpoveď, peľový kalendár
  sl: cvetni prah, pelod, alergija na pelod, cvetni koledar
  sv: pollen, pollenprognos, pollenhalt, hösnuva, pollenrapport
  see: allergy, air quality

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
  hu: környezetszennyezés, szennyezés, szennyezőanyag, szennyezett, környezetszennyező, méreganyag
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
  see: environment, air pollution, contaminated site

industrial emissions:
  bg: промишлени емисии, комплексно разрешително
  cs: průmyslové emise, registr znečišťování, IPPC
  da: industriel forurening, miljøgodkendelse
  de: Industrieemissionen, Emissionen, Immissionsschutz, PRTR, Schornsteinabgase
  el: βιομηχανικές εκπομπές
  en: industrial emissions, pollutant release register, PRTR, environmental permit
  es: emisiones industriales, registro de emisiones, PRTR
  et: tööstusheide, keskkonnaluba, heitkogused, keskkonnaloa
  fi: teollisuuden päästöt, ympäristölupa, ympäristöluvan
  fr: émissions industrielles, installations classées, ICPE, rejets industriels
  ga: astaíochtaí tionsclaíocha
  hr: industrijske emisije, registar onečišćavanja okoliša
  hu: ipari kibocsátás, egységes környezethasználati engedély
  it: emissioni industriali, autorizzazione integrata ambientale, AIA
  lt: pramoninės emisijos, TIPK leidimas, išmetamieji teršalai
  lv: rūpnieciskās emisijas, piesārņojošas darbības atļauja
  mt: emissjonijiet industrijali
  nl: industriële emissies, omgevingsvergunning milieu, emissieregistratie
  pl: emisje przemysłowe, pozwolenie zintegrowane
  pt: emissões industriais, licenciamento ambiental, licença ambiental
  ro: emisii industriale, autorizație de mediu
  sk: priemyselné emisie, integrované povolenie, IPKZ
  sl: industrijske emisije, okoljevarstveno dovoljenje
  sv: industriutsläpp, miljötillstånd
  see: pollution, greenhouse gas

water:
  bg: вода, води, управление на водите, воден, водни
  cs: voda, vodní hospodářství, vodohospodářství, vodní
  da: vand, vandforvaltning, vandressourcer, ferskvand
  de: Wasser, Gewässer, Wasserwirtschaft
  el: νερό, ύδατα, διαχείριση υδάτων, υδάτινοι πόροι, υδατικός
  en: water, water management, water resources
  es: agua, recursos hídricos, gestión del agua, hídrico, confederación hidrográfica
  et: vesi, veemajandus, veed, veevaru
  fi: vesi, vesihuolto, vesivarat, makea vesi, vedet, vesihuollon
  fr: eau, ressources en eau, gestion de l'eau, ?hydraulique
  ga: uisce, acmhainní uisce, uiscí
  hr: voda, vodno gospodarstvo, vodni resursi, vodni
  hu: víz, vízgazdálkodás, vízügy, édesvíz, vízkészlet, vízkészletek
  it: acqua, acque, risorse idriche, idrico
  lt: vanduo, vandens ištekliai
  lv: ūdens, ūdens resursi
  mt: ilma, riżorsi tal-ilma, Water Services
  nl: water, waterbeheer, watersysteem, waterschap, oppervlaktewater
  pl: woda, gospodarka wodna, wodny
  pt: água, recursos hídricos, gestão da água, hídrico
  ro: apă, ape, resurse de apă, hidric, Apele Române
  sk: voda, vodné hospodárstvo, vodný
  sl: voda, upravljanje voda, vodni
  sv: vatten, vattenförvaltning, sötvatten, vattnet, vattenresurser
  see: drinking water, water quality, water supply

water quality:
  bg: качество на водата, чиста вода
  cs: kvalita vody, jakost vody
  da: vandkvalitet, rent vand, vandprøve
  de: Wasserqualität, Gewässergüte, Wassergüte, sauberes Wasser, Wasseranalyse
  el: ποιότητα νερού, ποιότητα υδάτων
  en: water quality, water test, clean water
  es: calidad del agua, análisis de agua, analítica de agua, calidad del agua del grifo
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
  sv: vattenkvalitet, vattenprov, rent vatten
  see: water, drinking water, bathing water

drinking water:
  bg: питейна вода, чешмяна вода, вода за пиене
  cs: pitná voda, kohoutková voda, voda z kohoutku
  da: drikkevand, vandværk, postevand, vandets hårdhed, hanevand
  de: Trinkwasser, Wasserhärte, Leitungswasser, Wasserspender, Trinkwasserqualität
  el: πόσιμο νερό, νερό βρύσης, ποιότητα πόσιμου νερού
  en: drinking water, tap water, potable water, safe drinking water
  es: agua potable, agua de consumo, agua del grifo, agua para beber, agua de boca
  et: joogivesi, kraanivesi, puhas vesi, joogivee, joogivett, kraanivee
  fi: juomavesi, talousvesi, hanavesi, vesijohtovesi, veden kovuus, juomaveden, talousveden
  fr: eau potable, eau du robinet, eau de consommation, eau potable robinet
  ga: uisce óil, uisce sconna, uisce reatha
  hr: pitka voda, voda za piće, voda iz slavine, česma
  hu: ivóvíz, csapvíz, vízkeménység, vezetékes víz
  it: acqua potabile, acqua del rubinetto, acqua da bere
  lt: geriamasis vanduo, vanduo iš čiaupo, švarus vanduo
  lv: dzeramais ūdens, tīrs ūdens, krāna ūdens
  mt: ilma tax-xorb, ilma tal-vit, ilma tajjeb għax-xorb
  nl: drinkwater, kraanwater, leidingwater, waterhardheid
  pl: woda pitna, woda z kranu, kranówka, woda do picia, kranówek
  pt: água potável, água para consumo humano, água da torneira, água para beber, água canalizada
  ro: apă potabilă, apă de la robinet, apă de băut
  sk: pitná voda, voda z vodovodu, voda z kohútika
  sl: pitna voda, voda iz pipe, kakovost pitne vode
  sv: dricksvatten, kranvatten, vattenhårdhet, kommunalt vatten
  see: water quality, water supply

water supply:
  bg: водоснабдяване, водопровод, ВиК, водоснабдителен
  cs: vodovod, zásobování vodou, vodárna, vodovodní, vodáren
  da: vandforsyning, vandledning, vandrør, vandselskab
  de: Wasserversorgung, Wasserleitung, Wasserwerk, Wasseranschluss
  el: ύδρευση, δίκτυο ύδρευσης, ΕΥΔΑΠ, ΔΕΥΑ, εταιρεία ύδρευσης
  en: water supply, water utility, water mains, waterworks, water company, burst pipe, water pipes
  es: abastecimiento de agua, suministro de agua, red de abastecimiento, corte de agua, red de agua, suministro hídrico
  et: veevarustus, veevärk, vee-ettevõte, Tallinna Vesi, veetrass
  fi: vedenjakelu, vesijohto, vesilaitos, vesijohtoverkko, vesiyhtiö, vesijohdot, vesiliittymä
  fr: approvisionnement en eau, réseau d'eau, distribution d'eau, réseau d'eau potable, service des eaux, coupure d'eau
  ga: soláthar uisce, scéim uisce, soláthar uisce poiblí
  hr: vodoopskrba, vodovod, vodovodni, Vodoopskrba i odvodnja
  hu: vízellátás, vízhálózat, vízmű, vízvezeték, vízművek, víziközmű, vízszolgáltató
  it: approvvigionamento idrico, acquedotto, servizio idrico, rete idrica, fornitura d'acqua
  lt: vandentiekis, vandens tiekimas, vandens tiekėjas, Vilniaus vandenys
  lv: ūdensapgāde, ūdensvads, Rīgas ūdens, ūdens piegāde, ūdensapgāžu
  mt: provvista tal-ilma, distribuzzjoni tal-ilma, Korporazzjoni għas-Servizzi, WSC
  nl: watervoorziening, waterleiding, waterbedrijf, waterleidingbedrijf, wateraansluiting, waterbedrijven, waterleidingbedrijven
  pl: wodociągi, zaopatrzenie w wodę, wodociąg, sieć wodociągowa
  pt: abastecimento de água, rede de água, águas municipais, corte de água, companhia das águas
  ro: alimentare cu apă, rețea de apă, întrerupere apă, apă oprită, Apa Nova, avarie apă, aducțiune apă
  sk: vodovod, zásobovanie vodou, vodárne, vodovodný, vodárenský
  sl: vodovod, oskrba z vodo, vodooskrba, vodovodni, komunala vodovod
  sv: vattenförsörjning, vattenledning, vattenverk, vattenläcka, kommunalt VA
  see: water, drinking water, sewerage

water consumption:
  bg: потребление на вода, водомер
  cs: spotřeba vody, vodoměr, odběr vody
  da: vandforbrug, vandmåler
  de: Wasserverbrauch, Wasserzähler
  el: κατανάλωση νερού, υδρόμετρο, μετρητής νερού
  en: water consumption, water use, water meter, water bill, water usage
  es: consumo de agua, contador de agua, factura del agua, gasto de agua
  et: veetarbimine, veearvesti, veemõõtja, veenäit, veetarbimise, veenäidi
  fi: vedenkulutus, vesimittari, vedenkulutuksen
  fr: consommation d'eau, compteur d'eau, facture d'eau
  ga: tomhaltas uisce, méadar uisce
  hr: potrošnja vode, vodomjer, brojilo vode
  hu: vízfogyasztás, vízóra, vízmérő, vízórák
  it: consumo idrico, consumo di acqua, contatore dell'acqua, bolletta acqua
  lt: vandens suvartojimas, vandens skaitiklis, vandens rodmenys
  lv: ūdens patēriņš, ūdens skaitītājs, ūdens rādījumi
  mt: konsum tal-ilma, miter tal-ilma
  nl: waterverbruik, watermeter
  pl: zużycie wody, wodomierz, licznik wody, pobór wody
  pt: consumo de água, contador de água, conta da água, fatura da água, gasto de água
  ro: consum de apă, apometru, contor de apă, factură la apă, contoare de apă, citire apometru, index apă
  sk: spotreba vody, vodomer, odber vody
  sl: poraba vode, vodomer, števec vode, vodni števec
  sv: vattenförbrukning, vattenmätare
  see: water supply, drinking water

groundwater:
  bg: подземни води, подпочвени води, кладенец, сондаж за вода, сонда, кладенци
  cs: podzemní voda, studna
  da: grundvand, vandboring, grundvandsstand
  de: Grundwasser, Grundwasserstand
  el: υπόγεια ύδατα, υπόγεια νερά, υπόγειος υδροφορέας, γεώτρηση, πηγάδι
  en: groundwater, aquifer, water well, ?well, ground water, wells, borehole
  es: agua subterránea, aguas subterráneas, acuífero, pozo
  et: põhjavesi, kaev, puurkaev, salvkaev, põhjavee, põhjavett
  fi: pohjavesi, pohjavedet, kaivo, kaivovesi, kaivoveden
  fr: eau souterraine, eaux souterraines, nappe phréatique, ?nappe, aquifère, forage d'eau
  ga: screamhuisce, uiscíoch, tobar, toibreacha, uisce faoi thalamh
  hr: podzemna voda, podzemne vode, bunar, zdenac
  hu: talajvíz, felszín alatti víz, fúrt kút, talajvízszint, kút, talajvízszintek, kutak
  it: acque sotterranee, falda acquifera, falde acquifere, falda, pozzi
  lt: požeminis vanduo, gruntinis vanduo, šulinys
  lv: pazemes ūdeņi, gruntsūdeņi, aka, dziļurbums
  mt: ilma ta' taħt l-art, ilma tal-pjan, borehole, spiera, bir, bjar
  nl: grondwater, grondwaterstand
  pl: wody podziemne, wody gruntowe, studnia, studnia głębinowa
  pt: águas subterrâneas, aquífero, furo de água, lençol freático, poço, poços
  ro: ape subterane, pânză freatică, ?puț, fântână, foraj apă, puțuri
  sk: podzemná voda, studňa, vrt na vodu
  sl: podzemna voda, podtalnica, vodnjak na vrtu, vrtina za vodo
  sv: grundvatten, grundvattennivå, grundvattennivåer, brunn
  see: water, water level

water level:
  bg: ниво на водата, хидрология, воден отток, нива на реките
  cs: hladina vody, vodní stav, průtok, hydrologie, stav řek, výška hladiny, stavy vodních toků
  da: vandstand, vandføring, hydrologi, vandstandsmåling
  de: Wasserstand, Pegel, Abfluss, Hydrologie, Pegelstand, Flusspegel
  el: στάθμη νερού, υδρολογία, στάθμη ποταμού, στάθμη υδάτων
  en: water level, river flow, river gauge, hydrology
  es: nivel del agua, caudal, ?aforo, hidrología, nivel de los ríos
  et: veetase, vooluhulk, hüdroloogia, veetasemed
  fi: vedenkorkeus, virtaama, hydrologia, vedenpinta, vesitilanne, vedenkorkeudet, vesitilanteen
  fr: niveau d'eau, débit des cours d'eau, hydrologie, hauteur d'eau, niveau des rivières, Vigicrues
  ga: leibhéal uisce, hidreolaíocht, hidreolaíochta
  hr: vodostaj, protok, hidrologija, razina rijeke
  hu: vízállás, vízhozam, hidrológia, vízszint, vízállásjelentés, vízhozamok, hidrológiai
  it: livello idrometrico, portata dei fiumi, idrologia, livello dei fiumi, livello dell'acqua, idrometro
  lt: vandens lygis, debitas, hidrologija
  lv: ūdens līmenis, caurplūdums, hidroloģija
  mt: livell tal-ilma, idroloġija
  nl: waterstand, waterpeil, rivierafvoer, hydrologie, ?peil, rivierstand
  pl: stan wody, poziom wody, przepływ wody, hydrologia, poziom rzek, stan rzek, wodowskaz
  pt: nível da água, caudal, hidrologia, nível dos rios, nível das barragens, caudais
  ro: nivelul apei, debit, hidrologie, cota apelor, nivelul Dunării
  sk: vodný stav, hladina vody, prietok, hydrológia, stav riek, hydrológií
  sl: vodostaj, pretok, hidrologija, vodostaj rek
  sv: vattenstånd, vattennivå, vattenföring, hydrologi, vattenstånden, vattenflöde, pegel
  see: flood, water

wastewater:
  bg: отпадъчни води, пречиствателна станция, пречистване на вода, септична яма
  cs: odpadní voda, čistírna odpadních vod, ČOV, čistička, čistírna, septik, žumpa
  da: spildevand, rensningsanlæg, spildevandsrensning, septiktank
  de: Abwasser, Kläranlage, Klärschlamm, Klärwerk, Abwasserentsorgung
  el: λύματα, επεξεργασία λυμάτων, βιολογικός καθαρισμός, αστικά λύματα, ΕΕΛ, επεξεργασία υγρών αποβλήτων
  en: wastewater, sewage, sewage treatment plant, waste water, septic tank, sewage works
  es: aguas residuales, depuradora, EDAR, aguas negras, fosa séptica
  et: reovesi, reoveepuhasti, heitvesi, septik, biopuhasti, heitveed, reovee
  fi: jätevesi, jätevedenpuhdistamo, viemärivesi, jätevedet, jäteveden puhdistus, viemäriveden
  fr: eaux usées, station d'épuration, assainissement, eaux usées domestiques, épuration, fosse septique
  ga: fuíolluisce, séarachas, umar seipteach, séarachais
  hr: otpadne vode, pročistač otpadnih voda, pročišćivač, septička jama
  hu: szennyvíz, szennyvíztisztító, szennyvízkezelés, emésztő
  it: acque reflue, depuratore, depurazione, acque di scarico, fossa settica
  lt: nuotekos, nuotekų valykla, valymo įrenginiai, septikas
  lv: notekūdeņi, notekūdeņu attīrīšana, septiķis, attīrīšanas iekārtas, bioloģiskās attīrīšanas iekārtas
  mt: ilma mormi, dranaġġ, drenaġġ
  nl: afvalwater, rioolwaterzuivering, waterzuivering, afvalwaterzuivering, rioolwater, zuiveringsinstallatie
  pl: ścieki, oczyszczalnia ścieków, oczyszczalnia, szambo
  pt: águas residuais, ETAR, estação de tratamento, fossa séptica, tratamento de esgotos, efluentes
  ro: ape uzate, stație de epurare, ape reziduale, fosă septică
  sk: odpadová voda, čistiareň odpadových vôd, ČOV, čistička, čistiareň, septik, žumpa
  sl: odpadna voda, čistilna naprava, odplake, greznica
  sv: avloppsvatten, avloppsreningsverk, reningsverk, spillvatten, avloppsrening, enskilt avlopp
  see: sewerage, water

sewerage:
  bg: канализация, канализационен, канал, канализационни
  cs: kanalizace, stoka, kanalizační, kanál
  da: kloak, afløb, kloakering, kloaknet
  de: Kanalisation, Kanalnetz, Entwässerung, Stadtentwässerung, ?Kanal, Abwasserkanal, Gully
  el: αποχέτευση, δίκτυο αποχέτευσης, υπόνομος, βόθρος
  en: sewerage, sewer, drainage, ?drains, blocked drain
  es: alcantarillado, red de saneamiento, saneamiento, cloacas, desagüe
  et: kanalisatsioon, kanalisatsioonitrass, kanalisatsiooniühendus, kanalisatsiooniühendused
  fi: viemäri, viemäriverkosto, viemäröinti, viemäröinnin
  fr: égout, réseau d'assainissement, ?canalisation
  ga: séaraigh, draenáil, draenála
  hr: kanalizacija, odvodnja, kanalizacijski, šaht
  hu: csatorna, szennyvízcsatorna, csatornahálózat, csatornázás, csatornák, lefolyó, szennyvízcsatornák
  it: fognatura, rete fognaria, fogna, allaccio fognatura
  lt: kanalizacija, nuotekų tinklai, drenažas
  lv: kanalizācija
  mt: sistema tad-drenaġġ, katusi tad-drenaġġ
  nl: riolering, riool, ?afvoer, rioolbuis, putdeksel
  pl: kanalizacja, kanalizacyjny, sieć kanalizacyjna, kanaliza
  pt: saneamento, rede de esgotos, esgotos, saneamento básico, ligação ao saneamento, fossas, drenagem
  ro: canalizare, ?canal, racordare la canalizare, canale de scurgere, canalizări
  sk: kanalizácia, stoková sieť, kanalizačný, kanalizácií
  sl: kanalizacija, kanalizacijski, odtok
  sv: avlopp, avloppsnät, vatten och avlopp, avloppsledning, VA-nät, avloppsrör, VA, kloak
  see: wastewater, stormwater

stormwater:
  bg: дъждовна вода, дъждовна канализация
  cs: dešťová voda, srážková voda, dešťovka, nádrž na dešťovku, dešťová kanalizace, dešťovek
  da: regnvand, skybrud, LAR, faskine, regnvandsbassin
  de: Regenwasser, Starkregenvorsorge, Regenrückhaltebecken, Zisterne, Regenwassernutzung, Regenwasserkanal
  el: όμβρια ύδατα, όμβρια, βρόχινο νερό
  en: stormwater, rainwater, surface runoff, storm water, rainwater harvesting, runoff
  es: aguas pluviales, agua de lluvia, recogida de lluvia
  et: sademevesi, vihmavesi, sademevee, sademevett, vihmavee, vihmavett
  fi: hulevesi, sadevesi, huleveden, sadeveden
  fr: eaux pluviales, eau de pluie, ruissellement, récupérateur d'eau, récupération eau pluie
  ga: uisce stoirme, uisce báistí
  hr: oborinske vode, kišnica, kišna kanalizacija, skupljanje kišnice
  hu: csapadékvíz, esővíz, esővízgyűjtő
  it: acque meteoriche, acqua piovana, recupero acqua piovana
  lt: lietaus vanduo, paviršinės nuotekos
  lv: lietusūdeņi, lietus kanalizācija
  mt: ilma tax-xita
  nl: hemelwater, regenwater, regenton, afkoppelen, regenwaterafvoer
  pl: wody opadowe, deszczówka, wody deszczowe, zbiornik na deszczówkę, kanalizacja deszczowa, deszczówek
  pt: águas pluviais, água da chuva, aproveitamento de água, captação de chuva, sarjeta
  ro: ape pluviale, apă de ploaie, colectare apă de ploaie
  sk: dažďová voda, zrážková voda, dažďovka, nádrž na dažďovku
  sl: padavinska voda, meteorna voda, deževnica
  sv: dagvatten, regnvatten
  see: sewerage, flood, precipitation

bathing water:
  bg: води за къпане
  cs: koupací voda
  da: badevand, badevandskvalitet
  de: Badegewässer, Badewasserqualität
  el: ύδατα κολύμβησης, ποιότητα νερών κολύμβησης, ποιότητα θάλασσας
  en: bathing water, swimming water, beach water quality, clean beaches, blue flag
  es: aguas de baño, calidad de las playas, bandera azul
  et: suplusvesi, suplusveekogu, suplusvee, suplusvett
  fi: uimavesi, uimavedet
  fr: eaux de baignade, qualité eau baignade, qualité des plages
  ga: uisce snámha, uiscí snámha, cáilíocht uisce snámha
  hr: voda za kupanje, more za kupanje, kakvoća mora
  hu: fürdővíz, strandvíz
  it: acque di balneazione, mare balneabile, balneabilità, qualità del mare
  lt: maudyklų vanduo, maudyklos, maudynės
  lv: peldūdeņi, peldvietu ūdens kvalitāte
  mt: ilma għall-għawm, kwalità tal-baħar, ilma tal-baħar nadif
  nl: zwemwater
  pl: jakość wody w kąpieliskach
  pt: águas balneares, água balnear, qualidade das praias, bandeira azul, qualidade das águas balneares
  ro: apă de îmbăiere, ape de îmbăiere, calitatea apei de îmbăiere
  sk: voda na kúpanie
  sl: kopalne vode
  sv: badvatten, badvattenkvalitet, badvattenprov
  see: water quality, water

reservoir:
  bg: язовир, водохранилище
  cs: přehrada, vodní nádrž, retenční nádrž
  da: dæmning, vandreservoir, opstemning
  de: Stausee, Talsperre, Staudamm
  el: φράγμα, ταμιευτήρας, υδατοδεξαμενή
  en: reservoir, dam
  es: embalse, ?presa, ?pantano, nivel de embalses, ?presas, agua embalsada
  et: veehoidla, paisjärv, pais
  fi: tekojärvi, pato, tekoallas, padot, patoallas, tekoaltaan, patoaltaan
  fr: barrage, retenue d'eau, lac de retenue, ?retenue
  ga: taiscumar, damba
  hr: akumulacijsko jezero, brana, akumulacija
  hu: víztározó, duzzasztógát, gát, tározó, duzzasztógátak
  it: diga, invaso, bacino artificiale, dighe, bacino idrico
  lt: vandens saugykla, tvenkinys, užtvanka
  lv: ūdenskrātuve, aizsprosts
  mt: ġibjun, diga
  nl: stuwmeer, stuwdam, waterreservoir, stuwdammen
  pl: zbiornik retencyjny, zapora wodna, tama, ?retencja, zalew
  pt: barragem, albufeira, barragens, represa
  ro: baraj, lac de acumulare, lacuri de acumulare
  sk: priehrada, vodná nádrž, vodné dielo
  sl: zadrževalnik, jez, akumulacijsko jezero, jezovi, zajezitev, vodni zbiralnik, zajezitve
  sv: damm, vattenmagasin, fördämning, kraftdammar
  see: hydropower, water level, lake

marine environment:
  bg: морска среда, океанография
  cs: mořské prostředí, oceánografie
  da: havmiljø, oceanografi
  de: Meeresumwelt, Meeresforschung, Ozeanographie
  el: θαλάσσιο περιβάλλον, ωκεανογραφία
  en: marine environment, oceanography, marine data
  es: medio marino, oceanografía
  et: merekeskkond, okeanograafia, merekeskkonna
  fi: meriympäristö, merentutkimus, merentutkimuksen, meritiede, oseanografia
  fr: milieu marin, océanographie
  ga: muirthimpeallacht, aigéaneolaíocht, aigéaneolaíochta
  hr: morski okoliš, oceanografija
  hu: tengeri környezet, oceanográfia, oceanográfiai
  it: ambiente marino, oceanografia
  lt: jūrų aplinka, okeanografija
  lv: jūras vide, okeanogrāfija
  mt: ambjent tal-baħar
  nl: marien milieu, oceanografie
  pl: środowisko morskie, oceanografia
  pt: ambiente marinho, oceanografia
  ro: mediul marin, oceanografie
  sk: morské prostredie, oceánografia
  sl: morsko okolje, oceanografija
  sv: havsmiljö, ocean, oceanografi
  see: sea level, bathing water, fishery, sea

sea level:
  bg: морско равнище, приливи, височина на вълните
  cs: hladina moře, příliv a odliv, výška vln
  da: havniveau, tidevand, bølgehøjde, vandstigning, ebbe og flod, højvandsstand
  de: Meeresspiegel, Gezeiten, Ebbe und Flut, Wellenhöhe, Ebbe, Tide, Gezeitenkalender
  el: στάθμη της θάλασσας, παλίρροια, ύψος κύματος, κύματα
  en: sea level, tide, wave height, tide times, ?waves
  es: nivel del mar, marea, oleaje, tabla de mareas, olas, mareas
  et: meretase, looded, lainekõrgus, lained, mere veetase
  fi: merenpinta, meriveden korkeus, vuorovesi, aallonkorkeus, merivesi, merenpinnan nousu, vuoroveden
  fr: niveau de la mer, marée, houle, horaires des marées, ?vagues
  ga: leibhéal na farraige, taoide, taoidí
  hr: razina mora, plima i oseka, visina valova
  hu: tengerszint, árapály, hullámmagasság, apály, dagály, tengerszintek
  it: livello del mare, marea, moto ondoso, acqua alta, ?onde
  lt: jūros lygis, potvyniai ir atoslūgiai, bangų aukštis, bangų aukščio
  lv: jūras līmenis, paisums un bēgums, viļņu augstums
  mt: livell tal-baħar, marea, mewġ
  nl: zeespiegel, getijden, golfhoogte, eb en vloed, getij, zeespiegelstijging
  pl: poziom morza, pływy morskie, falowanie morza
  pt: nível do mar, maré, agitação marítima, marés, tabela de marés, ondas
  ro: nivelul mării, maree, valuri, ?val
  sk: hladina mora, príliv a odliv
  sl: gladina morja, morska gladina, plimovanje
  sv: havsnivå, havsvattenstånd, tidvatten, våghöjd, vattennivå i havet, ebb och flod, havsnivåhöjning
  see: marine environment, water level

coastal erosion:
  bg: брегова ерозия, ерозия на брега
  cs: pobřežní eroze, eroze břehů
  da: kysterosion, kystbeskyttelse, dige, kystsikring
  de: Küstenerosion, Küstenschutz, Deich, Küstenabbruch
  el: διάβρωση ακτών
  en: coastal erosion, coastal protection, dyke, sea wall, flood defence
  es: erosión costera, regresión de la costa, pérdida de playas, erosión del litoral
  et: rannikuerosioon
  fi: rannikkoeroosio
  fr: érosion côtière, digue, érosion du littoral, recul du trait, submersion marine
  ga: creimeadh cósta
  hr: obalna erozija, erozija obale
  hu: parterózió, part menti erózió
  it: erosione costiera, difesa della costa, erosione spiagge
  lt: krantų erozija
  lv: krasta erozija
  mt: erożjoni kostali
  nl: kusterosie, kustverdediging, dijk, waterkering, dijkverzwaring, duinen
  pl: erozja wybrzeża, ochrona brzegów morskich
  pt: erosão costeira, erosão do litoral, recuo da costa, perda de praia
  ro: eroziune costieră, eroziunea plajelor
  sk: erózia pobrežia
  sl: obalna erozija
  sv: kusterosion, stranderosion
  see: sea level, marine environment, coast

glacier:
  bg: ледник, вечна замръзналост, ледници
  cs: ledovec, permafrost, ledovce
  da: gletsjer, indlandsis, permafrost, isen i Grønland
  de: Gletscher, Permafrost, Meereis, Gletscherschmelze
  el: παγετώνας
  en: glacier, permafrost, sea ice, melting ice
  es: glaciar, permafrost, hielo marino, glaciares, deshielo
  et: liustik, igikelts, merejää
  fi: jäätikkö, ikirouta, merijää
  fr: glacier, pergélisol, banquise, fonte des glaces
  ga: oighearshruth
  hr: ledenjak, permafrost, ledenjaci
  hu: gleccser, permafroszt, permafrosztok
  it: ghiacciaio, permafrost, ghiacciai, scioglimento dei ghiacci
  lt: ledynas, amžinasis įšalas
  lv: ledājs, mūžīgais sasalums
  mt: glaċier
  nl: gletsjer, permafrost, zee-ijs, poolijs
  pl: lodowiec, wieczna zmarzlina, lodowce
  pt: glaciar, permafrost, gelo marinho, degelo
  ro: ghețar, permafrost, topirea ghețarilor
  sk: ľadovec, permafrost
  sl: ledenik, permafrost
  sv: glaciär, permafrost, havsis, glaciärer, isar
  see: snow, climate change

waste:
  bg: отпадъци, управление на отпадъците, боклук, смет, битови отпадъци, боклуци
  cs: odpad, odpady, odpadové hospodářství, smetí, odpadky, odpadový
  da: affald, affaldshåndtering, skrald, ?rod, affaldsplan
  de: Abfall, Müll, Abfallwirtschaft, Entsorgung, Abfallentsorgung, Abfälle
  el: απόβλητα, απορρίμματα, διαχείριση αποβλήτων, σκουπίδια, στερεά απόβλητα
  en: waste, rubbish, garbage, waste management, trash, ?refuse
  es: residuos, basura, gestión de residuos, desechos, desperdicios
  et: jäätmed, prügi, jäätmekäitlus, jäätmemajandus, olmejäätmed
  fi: jäte, jätehuolto, roskat, jätteet, jätteenkäsittely, roskien vienti, jätehuollon
  fr: déchets, ordures ménagères, gestion des déchets, ordures, détritus
  ga: dramhaíl, bruscar, bainistiú dramhaíola, truflais, dramhaíola, bruscair
  hr: otpad, gospodarenje otpadom, smeće, smetlište, otpadni
  hu: hulladék, szemét, hulladékgazdálkodás, hulladékok, hulladékkezelés
  it: rifiuti, spazzatura, gestione dei rifiuti, immondizia, pattume, smaltimento rifiuti
  lt: atliekos, šiukšlės, atliekų tvarkymas
  lv: atkritumi, atkritumu apsaimniekošana, miskaste, miskasšu
  mt: skart, ġestjoni tal-iskart, żibel, knis
  nl: afval, vuilnis, afvalbeheer, afvalstoffen, ?vuil, huisvuil, restafval
  pl: odpady, śmieci, gospodarka odpadami, śmieciowy
  pt: resíduos, lixo, gestão de resíduos, desperdícios, detritos
  ro: deșeuri, gunoi, gestionarea deșeurilor, deșeu, gunoaie, rebuturi
  sk: odpad, odpadové hospodárstvo, smeti, odpadky, odpadový
  sl: odpadki, smeti, ravnanje z odpadki, odpadek, smetišče
  sv: avfall, sopor, avfallshantering, skräp, sophantering, avfallet, sopsortering hushåll
  see: recycling, waste collection

waste collection:
  bg: извозване на отпадъци, график за извозване, сметосъбиране, извозване на боклук, сметоизвозване
  cs: svoz odpadu, harmonogram svozu, vývoz popelnic, popeláři, svoz popelnic, odvoz odpadu
  da: dagrenovation, affaldsindsamling, tømningskalender, ?renovation, afhentning af affald, storskrald, skraldebil
  de: Müllabfuhr, Abfallkalender, Abfuhrtermine, Abfallsammlung, Müllabholung, Müllkalender, Sperrmüll
  el: αποκομιδή απορριμμάτων, συλλογή απορριμμάτων, αποκομιδή, απορριμματοφόρο, αποκομιδή σκουπιδιών, ογκώδη απορρίμματα
  en: waste collection, refuse collection, bin collection, collection calendar, rubbish collection, bin day, garbage collection
  es: recogida de basuras, recogida de residuos, recogida de muebles, recogida de enseres, camión de basura
  et: jäätmevedu, prügivedu, prügiauto, prügiveo graafik, prügivedaja, jäätmeveo
  fi: jätteenkuljetus, jätteenkeräys, roska-auto, jätteiden nouto, tyhjennysväli, jätekuljetus, jätteenkuljetuksen
  fr: collecte des déchets, ramassage des ordures, calendrier de collecte, ramassage des poubelles, encombrants, jour de collecte, éboueurs
  ga: bailiú dramhaíola, bailiú bruscair
  hr: odvoz otpada, prikupljanje otpada, raspored odvoza, odvoz smeća, smetlari, odvoz glomaznog otpada
  hu: hulladékszállítás, szemétszállítás, hulladéknaptár, lomtalanítás, szemétszállító, kukaürítés, szemétszállítási naptár
  it: raccolta rifiuti, raccolta differenziata, calendario raccolta, ritiro ingombranti, porta a porta, nettezza urbana, raccolta spazzatura
  lt: atliekų surinkimas, šiukšlių išvežimas, šiukšlių vežimas, šiukšliavežė, atliekų išvežimo grafikas
  lv: atkritumu izvešana, atkritumu savākšana, atkritumu izvešanas grafiks, lielgabarīta atkritumi
  mt: ġbir tal-iskart, ġabra taż-żibel, skeda tal-iskart, WasteServ, żibel bulky refuse
  nl: afvalinzameling, huisvuilophaling, afvalkalender, ophaalkalender, grofvuil, afval ophalen, vuilnisophaling
  pl: wywóz śmieci, odbiór odpadów, harmonogram odbioru odpadów, harmonogram wywozu śmieci, wywóz odpadów, śmieciarka, śmieciarek
  pt: recolha de resíduos, recolha de lixo, recolha de monos, recolha de monstros, camião do lixo, coleta de lixo
  ro: colectarea deșeurilor, ridicarea gunoiului, salubritate, ridicare gunoi, program ridicare gunoi, salubrizare gunoi, ridicare moloz
  sk: vývoz odpadu, zber odpadu, harmonogram vývozu, vývoz smetí, smetiari, odvoz odpadu
  sl: odvoz odpadkov, zbiranje odpadkov, urnik odvoza, odvoz smeti, smetarji, komunala odpadki
  sv: sophämtning, avfallsinsamling, hämtning av sopor, sophämtningsschema, sopbil, hämtschema, grovsopor
  see: waste, waste container

waste container:
  bg: контейнер за отпадъци, кош за боклук, кофа за боклук, контейнер за боклук, кошче
  cs: kontejner na odpad, popelnice, odpadkový koš, koš, odpadkové koše
  da: affaldscontainer, skraldespand, affaldsspand, skraldebøtte, affaldsbeholder, papirkurv
  de: Mülltonne, Abfallbehälter, Papierkorb, Altglascontainer, Mülleimer, Restmülltonne, Müllcontainer
  el: κάδος απορριμμάτων, κάδος ανακύκλωσης, σκουπιδοτενεκές, μπλε κάδος, ?κάδος
  en: waste container, litter bin, dustbin, bottle bank, ?bin, wheelie bin
  es: contenedor de basura, papelera, contenedor de reciclaje, cubo de basura, contenedor amarillo
  et: prügikast, jäätmekonteiner, prügikastid, prügikonteiner, pakendikonteiner, prügiurn
  fi: jäteastia, roska-astia, roskakori, roskis, roskikset, jäteastiat, roska-astiat
  fr: poubelle, conteneur à déchets, corbeille de rue, colonne à verre, bac poubelle, bac jaune, conteneur à verre
  ga: bosca bruscair, coimeádán dramhaíola, boscaí bruscair, araid bruscair, bosca donn
  hr: kontejner za otpad, kanta za smeće, kontejner za smeće, koš za smeće
  hu: hulladékgyűjtő, szemetes, kuka, szelektív gyűjtősziget, kukák, szemeteskuka, hulladéktároló
  it: cassonetto, cestino, contenitore per rifiuti, ?bidone, pattumiera, campana del vetro
  lt: šiukšliadėžė, atliekų konteineris, konteineriai atliekoms, rūšiavimo konteineriai, konteineris šiukšlėms
  lv: atkritumu konteiners, atkritumu urna, konteineri atkritumiem, šķirošanas konteineri
  mt: kontenitur tal-iskart, landa taż-żibel, landa tal-iskart, barmil taż-żibel, skips
  nl: vuilnisbak, afvalcontainer, prullenbak, glasbak, kliko, vuilniszak, ondergrondse container
  pl: kosz na śmieci, kontener na odpady, pojemnik na odpady, śmietnik, kubeł, pojemniki na śmieci, kubła, kontenery na śmieci
  pt: contentor do lixo, caixote do lixo, ecoponto, papeleira, vidrão, contentor amarelo
  ro: container de gunoi, coș de gunoi, pubelă, tomberon, tomberoane, pubele, coșuri de gunoi
  sk: kontajner na odpad, smetný kôš, smetná nádoba, smetiak, kôš, popolnica
  sl: zabojnik za odpadke, koš za smeti, ekološki otok, smetnjak, smeti koš, zabojniki, koš
  sv: soptunna, papperskorg, avfallskärl, avfallsbehållare, sopkärl
  see: waste collection, recycling

recycling:
  bg: рециклиране, разделно събиране, рециклирам, вторични суровини
  cs: recyklace, třídění odpadu, recyklovat, třídit odpad, třídění
  da: genbrug, genanvendelse, affaldssortering, genanvende, sortere affald, ?sortering, glascontainer
  de: Recycling, Mülltrennung, Wiederverwertung, recyceln, Abfalltrennung, Altpapier, gelber Sack
  el: ανακύκλωση, ανακυκλώνω, ανακυκλώσιμα
  en: recycling, recycle, waste sorting, sort waste
  es: reciclaje, reciclar, recogida selectiva, separar residuos
  et: ringlussevõtt, taaskasutus, jäätmete sortimine, sorteerimine, prügi sortimine, ümbertöötlemine, taaskasutused
  fi: kierrätys, lajittelu, kierrättää, kierrättäminen, kierrätyspiste, jätteiden lajittelu, lajitella
  fr: recyclage, tri sélectif, recycler, tri des déchets, ?trier
  ga: athchúrsáil, athchúrsála
  hr: recikliranje, reciklaža, odvojeno prikupljanje, razvrstavanje, reciklirati, odvajanje otpada, razvrstavanje otpada
  hu: újrahasznosítás, szelektív hulladékgyűjtés, szelektív, szelektív gyűjtés, újrahasznosítani, papírgyűjtés, újrahasznosított
  it: riciclo, riciclaggio, riciclare, differenziata
  lt: perdirbimas, rūšiavimas, antrinės žaliavos
  lv: otrreizējā pārstrāde, atkritumu šķirošana, šķirošana, šķirot atkritumus, pārstrāde, otrreizējās izejvielas, pārstrāžu
  mt: riċiklaġġ, separazzjoni tal-iskart, irriċikla, recycling, borża ħadra, riċiklar
  nl: recycling, afvalscheiding, recyclen, recycleren, afval scheiden, oud papier, pmd
  pl: recykling, segregacja odpadów, sortowanie śmieci, segregacja śmieci, segregować, surowce wtórne
  pt: reciclagem, reciclar, recolha seletiva, reciclável, separar o lixo, coleta seletiva
  ro: reciclare, colectare selectivă, a recicla, sortarea deșeurilor
  sk: recyklácia, triedenie odpadu, triedený zber, triediť odpad, triedenie, recyklovať, recyklácií
  sl: recikliranje, ločevanje odpadkov, ločeno zbiranje, ločevanje, reciklaža, reciklirati, ločevati smeti
  sv: återvinning, källsortering, återvinna, sopsortering, sortera sopor, pappersåtervinning, återanvända
  see: waste, circular economy, recycling centre

recycling centre:
  bg: пункт за рециклиране, депо за рециклиране
  cs: sběrný dvůr, sběrné dvory, sběrna, sběren
  da: genbrugsplads, genbrugsstation, genbrugspladser, containerplads, lossepladsen
  de: Recyclinghof, Wertstoffhof, Altstoffsammelzentrum, ?Bauhof, ?Sammelstelle
  el: πράσινο σημείο, κέντρο ανακύκλωσης
  en: recycling centre, civic amenity site, household waste site, recycling center, ?tip, recycling yard, ?dump
  es: punto limpio, ecoparque
  et: jäätmejaam
  fi: jäteasema, kierrätyskeskus, sorttiasema, kierrätyskeskuksen
  fr: déchetterie, décheterie, parc à conteneurs, horaires déchetterie
  ga: ionad athchúrsála, ionaid athchúrsála, lárionad athchúrsála
  hr: reciklažno dvorište, mobilno reciklažno dvorište
  hu: hulladékudvar, lomudvar, gyűjtőpont, gyűjtőpontok
  it: centro di raccolta, isola ecologica, ecocentro, discarica comunale, piattaforma ecologica
  lt: didelių gabaritų atliekų aikštelė, atliekų surinkimo aikštelė, didelių gabaritų atliekos
  lv: atkritumu šķirošanas laukums, šķirošanas laukums, EKO laukums
  mt: sit għall-iskart goff, civic amenity site, bring-in sites, bulky refuse
  nl: milieustraat, recyclagepark, containerpark, afvalbrengstation, ?stort, gemeentewerf, afvalpunt
  pl: PSZOK, punkt selektywnej zbiórki
  pt: ecocentro, centro de recolha de resíduos
  ro: centru de colectare, centru de reciclare, centre de colectare, centru de colectare deșeuri, centre de reciclare
  sk: zberný dvor
  sl: zbirni center, zbirni centri, smetarski center
  sv: återvinningscentral, återvinningsstation, sopstation, tippen, ÅVC
  see: recycling, waste

hazardous waste:
  bg: опасни отпадъци, болнични отпадъци
  cs: nebezpečný odpad
  da: farligt affald, miljøboks, kemikalieaffald, malingrester, giftaffald
  de: Sondermüll, Schadstoffmobil, gefährliche Abfälle, Sonderabfall, Problemstoffe, Giftmüll
  el: επικίνδυνα απόβλητα
  en: hazardous waste, toxic waste
  es: residuos peligrosos
  et: ohtlikud jäätmed, ohtlik jääde, ohtlike jäätmete kogumine
  fi: vaarallinen jäte, ongelmajäte, vaaralliset jätteet
  fr: déchets dangereux, produits toxiques
  ga: dramhaíl ghuaiseach
  hr: opasni otpad
  hu: veszélyes hulladék, veszélyes hulladékok, festékmaradék
  it: rifiuti pericolosi, rifiuti speciali
  lt: pavojingosios atliekos
  lv: bīstamie atkritumi
  mt: skart perikoluż
  nl: gevaarlijk afval, klein chemisch afval, KCA, chemisch afval, KGA, giftig afval
  pl: odpady niebezpieczne
  pt: resíduos perigosos, lixo tóxico, resíduos tóxicos
  ro: deșeuri periculoase, deșeuri toxice
  sk: nebezpečný odpad
  sl: nevarni odpadki
  sv: farligt avfall, miljöstation, färgrester, kemikalieavfall
  see: waste, hazardous substances

electronic waste:
  bg: електронни отпадъци, ИУЕЕО, батерии, стари уреди, стара техника
  cs: elektroodpad, elektrozařízení, starý spotřebič, vysloužilé spotřebiče
  da: elektronikaffald, elektronikskrot, elektronisk affald, gamle batterier, elskrot
  de: Elektroschrott, Elektroaltgeräte, Altbatterien, Altgeräte, Batterien entsorgen
  el: ηλεκτρονικά απόβλητα, ΑΗΗΕ, ανακύκλωση συσκευών
  en: electronic waste, e-waste, WEEE, old electronics, recycle electronics
  es: residuos electrónicos, chatarra electrónica, RAEE, basura electrónica, reciclar electrodomésticos, residuos eléctricos
  et: elektroonikajäätmed, elektroonikaromu, vana elektroonika
  fi: sähkö- ja elektroniikkaromu, SER-jäte, elektroniikkajäte, SER, vanhat akut, elektroniikkaromu, SER-jätteen
  fr: déchets électroniques, DEEE, D3E, e-déchets, recyclage électronique
  ga: dramhaíl leictreonach
  hr: elektronički otpad, e-otpad, EE otpad, stari uređaji, stara bijela tehnika
  hu: elektronikai hulladék, e-hulladék, használt elem, régi elektronika, elemgyűjtés
  it: rifiuti elettronici, RAEE, rifiuti elettrici, smaltimento elettrodomestici
  lt: elektronikos atliekos, elektronikos įrangos atliekos, senų prietaisų surinkimas
  lv: elektroniskie atkritumi, nolietotas elektroiekārtas, vecā sadzīves tehnika
  mt: skart elettroniku
  nl: elektronisch afval, elektronisch schroot, AEEA, e-waste, lege batterijen, afgedankte apparaten
  pl: elektrośmieci, elektroodpady, ZSEE, stary telewizor, zużyty sprzęt elektryczny
  pt: resíduos eletrónicos, REEE, lixo eletrónico, reciclar eletrodomésticos
  ro: deșeuri electronice, DEEE, electronice vechi, electrocasnice vechi
  sk: elektroodpad, elektronický odpad, starý spotrebič
  sl: elektronski odpadki, e-odpadki, stari aparati, odpadna elektronika
  sv: elektronikavfall, elavfall, elskrot, gamla batterier, batteriholk
  see: waste, recycling

plastic waste:
  bg: пластмасови отпадъци, микропластмаси, пластмаса в морето
  cs: plastový odpad, mikroplasty, plasty v moři
  da: plastaffald, mikroplast, plastik i havet, plastikaffald
  de: Plastikmüll, Mikroplastik, Plastikabfall, Kunststoffabfall
  el: πλαστικά απόβλητα, μικροπλαστικά, πλαστικά μιας χρήσης
  en: plastic waste, microplastics, single-use plastic, plastic pollution
  es: residuos plásticos, microplásticos, basura plástica
  et: plastijäätmed, mikroplast, mikroplasti
  fi: muovijäte, mikromuovi
  fr: déchets plastiques, microplastiques
  ga: dramhaíl phlaisteach, micreaphlaistigh
  hr: plastični otpad, mikroplastika, plastika u moru
  hu: műanyaghulladék, mikroműanyag
  it: rifiuti di plastica, microplastiche
  lt: plastiko atliekos, mikroplastikas
  lv: plastmasas atkritumi, mikroplastmasa
  mt: skart tal-plastik, mikroplastik
  nl: plasticafval, microplastics, plastic soep, zwerfplastic
  pl: odpady plastikowe, mikroplastik, plastik w oceanach
  pt: resíduos de plástico, microplásticos, lixo plástico
  ro: deșeuri de plastic, microplastice
  sk: plastový odpad, mikroplasty, plasty v mori
  sl: plastični odpadki, mikroplastika, plastika v morju
  sv: plastavfall, mikroplast, plast i havet, plastskräp
  see: plastic, packaging waste, recycling

packaging waste:
  bg: отпадъци от опаковки, депозитна система, пластмасови бутилки, амбалаж
  cs: obaly, obalový odpad, zálohy na PET, vratné lahve
  da: emballageaffald, pant, pantflasker, flaskepant, pantautomat
  de: Verpackungsmüll, ?Pfand, Mehrweg, Pfandflaschen, Leergut, Pfandsystem
  el: απορρίμματα συσκευασίας, συσκευασίες προς ανακύκλωση
  en: packaging waste, deposit return, bottle deposit, deposit scheme, returnable bottles
  es: envases, residuos de envases, retorno de envases, envases reciclables, SDDR
  et: pakendijäätmed, pant, taara, taaraautomaat, pudelid, pandi, taaraautomaadi
  fi: pakkausjäte, pantti, pullonpalautus, palautuspullot, pantillinen, pullonpalautuksen, pantillisen, pullopantti
  fr: déchets d'emballages, consigne, emballages recyclables
  ga: dramhaíl phacáistíochta, scéim taisce buidéal, buidéil
  hr: ambalažni otpad, povratna naknada, povrat boca, plastične boce
  hu: csomagolási hulladék, betétdíj, palackvisszaváltás, visszaváltható palack, REpont, DRS
  it: imballaggi, rifiuti di imballaggio, vuoto a rendere, imballaggi usati
  lt: pakuotės, pakuočių atliekos, užstatas už tarą, taromatas, tara, buteliai, pakuočių
  lv: izlietotais iepakojums, depozīta sistēma, depozīts, tara, taromāts
  mt: skart mill-imballaġġ, fliexken, BCRS
  nl: verpakkingsafval, statiegeld, lege flessen, statiegeldfles
  pl: odpady opakowaniowe, kaucja za butelki, butelkomat, system kaucyjny
  pt: embalagens, resíduos de embalagens, depósito de embalagens, embalagens usadas, tara recuperável
  ro: deșeuri de ambalaje, garanție returnare, SGR, RetuRO, returnare ambalaje, returnare sticle
  sk: obaly, obalový odpad, zálohy na fľaše, PET fľaše
  sl: odpadna embalaža, embalaža odpadki, kavcija za plastenke
  sv: förpackningsavfall, pant, pantburkar, pantflaskor, returförpackningar
  see: packaging, plastic waste, recycling

biowaste:
  bg: биоотпадъци, компост, компостиране, компостер
  cs: bioodpad, kompost, kompostování, kompostér, hnědá popelnice
  da: madaffald, bioaffald, kompost, haveaffald, grønt affald, bioposer
  de: Bioabfall, Biomüll, Kompost, Biotonne, Grünabfall, kompostieren, Grünschnitt
  el: βιοαπόβλητα, κομποστοποίηση, κομπόστ, οργανικά απόβλητα, καφέ κάδος
  en: biowaste, organic waste, compost, food scraps, garden waste, green waste
  es: biorresiduos, compost, residuo orgánico, compostaje, compostera, basura orgánica, contenedor marrón
  et: biojäätmed, kompost, toidujäätmed, biolagunevad jäätmed, kompostimine, kompostikast, komposti
  fi: biojäte, komposti, ruokajäte, kompostori, kompostoida, puutarhajäte
  fr: biodéchets, compost, déchets verts, composteur, compostage, déchets alimentaires
  ga: bithdhramhaíl, múirín, dramhaíl bhia, bithdhramhaíola
  hr: biootpad, kompost, kompostiranje, komposter
  hu: biohulladék, komposzt, zöldhulladék, komposztálás, komposztálni, kerti hulladék, komposztáló
  it: rifiuti organici, compost, ?umido, rifiuto umido, compostaggio, compostiera, ?organico
  lt: biologinės atliekos, kompostas, maisto atliekos, kompostavimas, kompostinė, žaliosios atliekos
  lv: bioloģiskie atkritumi, komposts, kompostēšana, zaļie atkritumi
  mt: skart organiku, kompost, skart tal-ikel, borża bajda
  nl: gft, groente- fruit- en tuinafval, compost, groenafval, gft-bak, composteren, tuinafval
  pl: bioodpady, kompost, odpady zielone, kompostownik, odpady bio, odpady kuchenne
  pt: biorresíduos, compostagem, resíduos orgânicos, compostor, ?composto, lixo orgânico
  ro: biodeșeuri, compost, compostor, resturi alimentare
  sk: bioodpad, kompost, kompostovanie, kompostér, hnedá nádoba
  sl: biološki odpadki, kompost, kompostiranje, kompostnik, biološke smeti
  sv: matavfall, bioavfall, kompost, kompostera, trädgårdsavfall, matavfallspåse, biologiskt avfall
  see: waste, recycling

landfill:
  bg: депо за отпадъци, сметище, депо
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
  hr: odlagalište otpada, deponij, odlagališta, Jakuševec
  hu: hulladéklerakó, szeméttelep, szemétlerakó, hulladéklerakók
  it: discarica
  lt: sąvartynas
  lv: atkritumu poligons, izgāztuve, poligons
  mt: miżbla, landfill, Magħtab
  nl: stortplaats, vuilnisbelt, vuilstort, afvalberg
  pl: składowisko odpadów, wysypisko, wysypisko śmieci, składowisko
  pt: aterro sanitário, lixeira, ?aterros
  ro: groapă de gunoi, depozit de deșeuri, gropi de gunoi, rampă de gunoi
  sk: skládka odpadu, skládka, skládok
  sl: odlagališče odpadkov, deponija, odlagališče
  sv: deponi, soptipp, deponera
  see: waste, contaminated site

waste incineration:
  bg: изгаряне на отпадъци, инсинератор
  cs: spalovna, energetické využití odpadu, ZEVO, spaloven
  da: affaldsforbrænding, forbrændingsanlæg
  de: Müllverbrennung, Müllheizkraftwerk, Abfallverbrennung, Müllverbrennungsanlage, Verbrennungsanlage
  el: αποτέφρωση απορριμμάτων, καύση απορριμμάτων
  en: waste incineration, waste-to-energy, incinerator
  es: incineración de residuos, incineradora, valorización energética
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

circular economy:
  bg: кръгова икономика
  cs: oběhové hospodářství, cirkulární ekonomika
  da: cirkulær økonomi, cirkulær, genbrug af materialer
  de: Kreislaufwirtschaft, Wiederverwendung, Wiederverwenden, Kreislaufwirtschaftsgesetz
  el: κυκλική οικονομία, επαναχρησιμοποίηση προϊόντων, επαναχρησιμοποίηση
  en: circular economy, circularity
  es: economía circular, reutilización de productos
  et: ringmajandus, korduskasutamine, taaskasutuskeskus, korduskasutamise
  fi: kiertotalous, kiertotalouden
  fr: économie circulaire
  ga: geilleagar ciorclach
  hr: kružno gospodarstvo, kružna ekonomija
  hu: körforgásos gazdaság
  it: economia circolare
  lt: žiedinė ekonomika, pakartotinis daiktų naudojimas
  lv: aprites ekonomika, atkārtota izmantošana, lietu apmaiņa
  mt: ekonomija ċirkolari
  nl: circulaire economie, kringloopeconomie, circulair, hergebruik van materialen
  pl: gospodarka o obiegu zamkniętym, gospodarka cyrkularna, GOZ
  pt: economia circular
  ro: economie circulară
  sk: obehové hospodárstvo, cirkulárna ekonomika
  sl: krožno gospodarstvo
  sv: cirkulär ekonomi, cirkulär, cirkularitet, återbruk av material
  see: recycling, sustainability

illegal dumping:
  bg: незаконно сметище, нерегламентирано сметище, сметища край пътя
  cs: černá skládka, nepořádek, skládka v lese, černých skládek
  da: ulovlig affaldsdumpning, henkastet affald, skrald i naturen, affaldsindsamling i naturen
  de: wilde Müllablagerung, illegale Müllentsorgung, Müll im Wald, wilder Müll, wilde Müllkippe
  el: παράνομη απόρριψη απορριμμάτων, παράνομη χωματερή
  en: illegal dumping, fly-tipping, litter, dumped rubbish, flytipping
  es: vertido ilegal, vertedero ilegal, vertederos incontrolados, basura abandonada, escombrera ilegal
  et: ebaseaduslik prügi, prügistamine, prügi metsas, prügistamise
  fi: roskaaminen, luvaton kaatopaikka, roskaantuminen, roskien keruu, roskaamisen, roskaantumisen
  fr: dépôt sauvage, décharge sauvage, déchets abandonnés
  ga: dumpáil mhídhleathach
  hr: divlje odlagalište, odbačeni otpad, ilegalno smetlište, divlji deponij
  hu: illegális hulladéklerakás, illegális szemétlerakó, szemetelés, illegális szemét, szemétszedés
  it: discarica abusiva, abbandono di rifiuti, rifiuti abbandonati
  lt: nelegalus sąvartynas, šiukšlinimas
  lv: nelegāla izgāztuve, piesārņošana ar atkritumiem
  mt: rimi illegali tal-iskart
  nl: zwerfafval, illegale stort, sluikstort, afvaldumping, afval dumpen, bijplaatsingen
  pl: dzikie wysypisko, nielegalne wysypisko, dzikie wysypisko śmieci
  pt: deposição ilegal de resíduos, lixeira ilegal, lixo abandonado, despejo ilegal, entulho ilegal
  ro: depozitare ilegală de deșeuri, gunoi aruncat, gunoi abandonat, aruncare gunoi
  sk: čierna skládka, nelegálna skládka, čiernych skládok
  sl: divje odlagališče, črno odlagališče
  sv: nedskräpning, olaglig dumpning, skräpplockning, dumpade sopor
  see: waste, defect report

hazardous substances:
  bg: опасни вещества, опасни химикали
  cs: nebezpečné látky
  da: farlige stoffer, giftstoffer
  de: Gefahrstoffe, gefährliche Stoffe, Giftstoffe
  el: επικίνδυνες ουσίες
  en: hazardous substances, toxic substances, dangerous substances, toxic chemicals
  es: sustancias peligrosas, sustancias tóxicas, productos tóxicos, REACH
  et: ohtlikud ained
  fi: vaaralliset aineet, myrkyllinen, myrkyllisen
  fr: substances dangereuses, produits dangereux, REACH
  ga: substaintí guaiseacha
  hr: opasne tvari
  hu: veszélyes anyag, veszélyes anyagok
  it: sostanze pericolose, sostanze tossiche, sostanze chimiche pericolose, REACH
  lt: pavojingos medžiagos
  lv: bīstamas vielas
  mt: sustanzi perikolużi
  nl: gevaarlijke stoffen, giftige stoffen
  pl: substancje niebezpieczne
  pt: substâncias perigosas, substância tóxica, produtos tóxicos, produtos perigosos, REACH
  ro: substanțe periculoase, substanță toxică, REACH
  sk: nebezpečné látky
  sl: nevarne snovi
  sv: farliga ämnen, giftiga ämnen
  see: chemical industry, pollution, poisoning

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

heavy metals:
  bg: тежки метали, олово, живак
  cs: těžké kovy, olovo, rtuť
  da: tungmetaller, bly, kviksølv
  de: Schwermetalle, Blei, Quecksilber
  el: βαρέα μέταλλα, μόλυβδος, υδράργυρος
  en: heavy metals, lead pollution, mercury, cadmium, arsenic, lead poisoning
  es: metales pesados, plomo, mercurio, cadmio, arsénico
  et: raskmetallid, plii, elavhõbe
  fi: raskasmetallit, lyijy, elohopea
  fr: métaux lourds, plomb, mercure, cadmium, arsenic
  ga: miotail throma, luaidhe
  hr: teški metali, olovo, ?živa
  hu: nehézfém, ólom, higany, nehézfémek
  it: metalli pesanti, piombo, mercurio, cadmio, arsenico
  lt: sunkieji metalai, švinas, gyvsidabris
  lv: smagie metāli, svins, dzīvsudrabs
  mt: metalli tqal, ċomb, merkurju
  nl: zware metalen, kwik, lood, cadmium
  pl: metale ciężkie, ołów, rtęć
  pt: metais pesados, chumbo, mercúrio, cádmio, arsénio, metal pesado
  ro: metale grele, plumb, mercur, cadmiu, arsen, metal greu
  sk: ťažké kovy, olovo, ortuť
  sl: težke kovine, svinec, živo srebro, svinca
  sv: tungmetaller, kvicksilver, bly, kadmium
  see: pollution, contaminated site

contaminated site:
  bg: замърсени терени, замърсена почва
  cs: kontaminované místo, stará ekologická zátěž
  da: forurenet jord, jordforurening, forurenet grund, jordrensning
  de: Altlasten, Altlastenkataster, Bodenverunreinigung, kontaminierter Boden, Bodenbelastung
  el: ρυπασμένος χώρος, ρύπανση εδάφους
  en: contaminated site, contaminated land, soil pollution, polluted soil, land remediation
  es: suelo contaminado, suelos contaminados, descontaminación de suelos, terreno contaminado
  et: saastunud pinnas, jääkreostus
  fi: pilaantunut maa, maaperän pilaantuminen
  fr: sites et sols pollués, sol pollué, friche polluée, pollution des sols, dépollution, BASOL
  ga: talamh éillithe
  hr: onečišćeno tlo, onečišćena lokacija
  hu: szennyezett terület, talajszennyezés
  it: siti contaminati, sito contaminato, ?bonifica, bonifiche, bonifica ambientale, terreno inquinato, siti inquinati, siti da bonificare
  lt: užterštos teritorijos, užterštas dirvožemis
  lv: piesārņota vieta, piesārņota augsne
  mt: sit ikkontaminat, art ikkontaminata
  nl: bodemverontreiniging, bodemsanering, vervuilde grond, bodemvervuiling, verontreinigde grond
  pl: tereny zanieczyszczone, skażona gleba, skażone tereny
  pt: solos contaminados, local contaminado, ?descontaminação, terreno contaminado
  ro: situri contaminate, sol contaminat, sol poluat, decontaminare
  sk: environmentálna záťaž, kontaminovaná pôda
  sl: onesnažena tla
  sv: förorenad mark, förorenade områden, marksanering, EBH, sanera mark
  see: pollution, soil, landfill

asbestos:
  bg: азбест, етернит
  cs: azbest, eternit, likvidace azbestu
  da: asbest
  de: Asbest, Asbestdach, Asbestdächer
  el: αμίαντος
  en: asbestos
  es: amianto, fibrocemento, uralita, retirada de amianto, tejados de uralita
  et: asbest, eterniit, asbesti, eterniidi
  fi: asbesti
  fr: amiante, désamiantage, diagnostic amiante
  ga: aispeist
  hr: azbest, salonit ploče, azbestni krov
  hu: azbeszt
  it: amianto, eternit, smaltimento amianto, rimozione amianto
  lt: asbestas, šiferis
  lv: azbests, šīferis
  mt: asbestos
  nl: asbest, asbestdaken
  pl: azbest, eternit, usuwanie azbestu, dachy azbestowe
  pt: amianto, fibrocimento, remoção de amianto, telhado de amianto, lusalite
  ro: azbest, plăci de azbest, azbociment
  sk: azbest, eternit, likvidácia azbestu
  sl: azbest, salonitne plošče, azbestna streha
  sv: asbest
  see: hazardous substances, renovation, demolition

radiation:
  bg: радиация, радиоактивност, радон, радиоактивен, облъчване, радиоактивни
  cs: záření, radioaktivita, radon, radioaktivní
  da: stråling, radioaktivitet, radon, radioaktiv, strålebeskyttelse
  de: Strahlung, Radioaktivität, Strahlenschutz, Radon, radioaktiv, Strahlenbelastung
  el: ραδιενέργεια, ιονίζουσα ακτινοβολία, ραδόνιο
  en: radiation, radioactivity, radon, gamma dose rate, radiation protection
  es: radiactividad, radiación ionizante, radón, protección radiológica, radiaciones
  et: kiirgus, radioaktiivsus, radoon
  fi: säteily, radioaktiivisuus, radon, säteilyturvallisuus, STUK, radioaktiivinen, radioaktiivisuuden
  fr: radioactivité, rayonnements ionisants, radon, radioprotection, radioactif, radiations
  ga: radaíocht, radaighníomhaíocht, radón, radaíochta, radaighníomhaíochta
  hr: zračenje, radioaktivnost, radon, radioaktivan
  hu: sugárzás, radioaktivitás, radon, sugárvédelem, radioaktív, sugárzásmérés, sugárvédelmi
  it: radioattività, radiazioni ionizzanti, radon, radioattivo, radiazioni, radioprotezione
  lt: jonizuojančioji spinduliuotė, radioaktyvumas, radonas, radiacija
  lv: radiācija, radioaktivitāte, radons, jonizējošais starojums
  mt: radjazzjoni, radjuattività, radon
  nl: straling, radioactiviteit, radon, radioactief, stralingsmeting
  pl: promieniowanie jonizujące, radioaktywność, radon, promieniowanie, radioaktywny, radiacja
  pt: radioatividade, radiação ionizante, radão, radiação, proteção radiológica
  ro: radioactivitate, radiații, radon, radioprotecție
  sk: žiarenie, rádioaktivita, radón, rádioaktívny
  sl: sevanje, radioaktivnost, radon, radioaktiven, jedrsko sevanje
  sv: strålning, radioaktivitet, radon, radioaktiv, strålskydd, strålsäkerhet
  see: nuclear energy, electromagnetic field

electromagnetic field:
  bg: електромагнитно поле, електросмог, 5G излъчване
  cs: elektromagnetické pole, elektrosmog, záření 5G
  da: elektromagnetisk felt, mobilstråling
  de: elektromagnetisches Feld, Elektrosmog, Mobilfunkstrahlung
  el: ηλεκτρομαγνητικό πεδίο, ηλεκτρομαγνητική ακτινοβολία
  en: electromagnetic field, EMF, mobile phone radiation
  es: campo electromagnético, contaminación electromagnética, ondas electromagnéticas, radiación electromagnética
  et: elektromagnetväli
  fi: sähkömagneettinen kenttä
  fr: champ électromagnétique, ondes électromagnétiques, électrosensibilité, ?ondes
  ga: réimse leictreamaighnéadach
  hr: elektromagnetsko polje, neionizirajuće zračenje, 5G zračenje
  hu: elektromágneses tér, elektroszmog
  it: campi elettromagnetici, elettrosmog, onde elettromagnetiche, elettromagnetismo
  lt: elektromagnetinis laukas
  lv: elektromagnētiskais lauks
  mt: kamp elettromanjetiku
  nl: elektromagnetisch veld, zendmaststraling
  pl: pole elektromagnetyczne, PEM, promieniowanie 5G
  pt: campo eletromagnético, radiação eletromagnética, ondas eletromagnéticas, radiações eletromagnéticas
  ro: câmp electromagnetic, radiații electromagnetice
  sk: elektromagnetické pole, elektrosmog, žiarenie 5G
  sl: elektromagnetno sevanje, elektromagnetno polje, sevanje 5G, elektrosmog
  sv: elektromagnetiskt fält, elektromagnetiska fält
  see: radiation

noise:
  bg: шум, шумово замърсяване, шумова карта, шумен, шумни
  cs: hluk, hluková mapa, hlukové znečištění, hlučnost, hlukový, hlasitý
  da: støj, støjkort, trafikstøj, larm, støjmåling, støjgener, larmende naboer
  de: Lärm, Lärmkarte, Verkehrslärm, Lärmschutz, Lärmbelästigung, Umgebungslärm, Ruhestörung, Lärmmessung, Lärmbeschwerden
  el: θόρυβος, ηχορύπανση, χάρτης θορύβου, φασαρία, ντεσιμπέλ
  en: noise, noise pollution, noise map, noise level, noisy, noisy neighbours, noise complaint
  es: ruido, contaminación acústica, mapa de ruido, ruido de vecinos, molestias por ruido, acústico
  et: müra, mürakaart, lärm, müratase, mürataseme mõõtmine, mürakaardi
  fi: melu, meluselvitys, meluhaitta, meluaminen, häiritsevä melu, äänekäs naapuri, melutaso
  fr: bruit, pollution sonore, carte de bruit, nuisances sonores, tapage nocturne
  ga: torann, truailliú torainn, fothram, callán, calláin
  hr: buka, karta buke, bučan
  hu: zaj, zajtérkép, zajszennyezés, lárma, hangos szomszéd, zajmérés, csendrendelet
  it: rumore, inquinamento acustico, mappa acustica, schiamazzi, rumori molesti, acustico
  lt: triukšmas, triukšmo žemėlapis
  lv: troksnis, trokšņa karte
  mt: storbju, tniġġis akustiku, ħsejjes, ħoss għoli
  nl: geluidsoverlast, lawaai, geluidskaart, geluidhinder, geluidsniveau, burenlawaai, geluid meten, omgevingslawaai, geluidshinder
  pl: hałas, mapa akustyczna, mapa hałasu, poziom hałasu, głośno
  pt: ruído, poluição sonora, mapa de ruído, barulho, vizinhos barulhentos
  ro: zgomot, poluare fonică, hartă de zgomot, gălăgie, vecini gălăgioși
  sk: hluk, hluková mapa, hlučnosť, hlukový
  sl: hrup, karta hrupa, glasen, hrupnost
  sv: buller, bullerkarta, trafikbuller, oljud, bullermätning, ljudnivå, störande grannar
  see: environment, pollution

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
  see: air pollution, pollution

light pollution:
  bg: светлинно замърсяване
  cs: světelné znečištění
  da: lysforurening
  de: Lichtverschmutzung
  el: φωτορύπανση
  en: light pollution, night sky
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

nature:
  bg: природа, природен, природни
  cs: příroda, přírodní
  da: natur, naturområde
  de: Natur, naturnah
  el: φύση, φυσικό περιβάλλον
  en: nature, natural environment, wild nature
  es: naturaleza, medio natural, ?natural
  et: loodus, looduslik, loodusmaastik
  fi: luonto, luontokohde, luonnon, luontokohteen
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
  sl: narava, naravni, naravoslovje
  sv: natur, naturområde
  see: environment, nature conservation, biodiversity

nature conservation:
  bg: защита на природата, опазване на природата
  cs: ochrana přírody
  da: naturbeskyttelse, naturfredning, Danmarks Naturfredningsforening, fredning, naturpleje
  de: Naturschutz, Landschaftspflege, NABU
  el: προστασία της φύσης
  en: nature conservation, nature protection
  es: conservación de la naturaleza, protección de la naturaleza, proteger la naturaleza
  et: looduskaitse
  fi: luonnonsuojelu, luonnonsuojeluliitto, luonnonhoito, luonnonhoidon
  fr: protection de la nature, conservation de la nature, conservatoire d'espaces naturels
  ga: caomhnú an dúlra
  hr: zaštita prirode
  hu: természetvédelem, természetvédő, természetvédelmi őr, természetvédelmi
  it: protezione della natura, conservazione della natura, tutela della natura, salvaguardia della natura
  lt: gamtosauga, gamtos apsauga
  lv: dabas aizsardzība
  mt: konservazzjoni tan-natura, ħarsien tan-natura
  nl: natuurbescherming, natuurbehoud, natuurbeheer, Natuurmonumenten, natuurorganisatie
  pl: ochrona przyrody
  pt: conservação da natureza, proteção da natureza
  ro: conservarea naturii, protecția naturii
  sk: ochrana prírody
  sl: varstvo narave, ohranjanje narave
  sv: naturvård, naturskydd, naturskyddsföreningen
  see: nature, protected area, biodiversity

protected area:
  bg: защитена територия, защитена зона, Натура 2000, резерват
  cs: chráněné území, Natura 2000, přírodní rezervace
  da: fredet område, Natura 2000, naturreservat, fredede områder, beskyttet natur, §3-område
  de: Naturschutzgebiet, Schutzgebiet, Natura 2000, FFH-Gebiet, Landschaftsschutzgebiet, Naturschutzfläche
  el: προστατευόμενη περιοχή, Natura 2000, NATURA
  en: protected area, nature reserve, Natura 2000, conservation area
  es: espacio protegido, área protegida, Natura 2000, reserva natural, espacios naturales
  et: kaitseala, looduskaitseala, Natura 2000, hoiuala
  fi: suojelualue, luonnonsuojelualue, Natura 2000
  fr: aire protégée, réserve naturelle, Natura 2000, espace protégé, ZNIEFF
  ga: limistéar cosanta, anaclann dúlra, Natura 2000, limistéir chosanta, tearmann dúlra
  hr: zaštićeno područje, Natura 2000, rezervat prirode, rezervat
  hu: védett terület, természetvédelmi terület, Natura 2000, védett területek, természetvédelmi területek, tájvédelmi körzet
  it: area protetta, riserva naturale, Natura 2000, oasi naturale
  lt: saugoma teritorija, draustinis, Natura 2000, rezervatas
  lv: aizsargājama teritorija, dabas liegums, Natura 2000, dabas rezervāts
  mt: żona protetta, riżerva naturali, Natura 2000, Natura Trust
  nl: beschermd gebied, natuurgebied, Natura 2000, natuurreservaat
  pl: obszar chroniony, rezerwat przyrody, Natura 2000, rezerwat, użytki ekologiczne
  pt: área protegida, reserva natural, Rede Natura 2000, Natura 2000, reservas naturais
  ro: arie protejată, rezervație naturală, Natura 2000, arii protejate, rezervații naturale, ANANP, sit Natura 2000
  sk: chránené územie, Natura 2000, prírodná rezervácia, rezervácia prírodná, chránená oblasť
  sl: zavarovano območje, naravni rezervat, Natura 2000, rezervat, naravni park
  sv: skyddat område, naturreservat, Natura 2000, naturreservaten, naturskyddsområde, skyddad natur, reservat
  see: nature conservation, national park, habitat

national park:
  bg: национален парк, природен парк, национални паркове, Рила, Пирин
  cs: národní park, přírodní park, CHKO, KRNAP
  da: nationalpark, naturpark
  de: Nationalpark, Naturpark, Biosphärenreservat
  el: εθνικός δρυμός, εθνικό πάρκο
  en: national park, nature park, biosphere reserve
  es: parque nacional, parque natural, reserva de la biosfera
  et: rahvuspark, looduspark, rahvuspargid, looduspargi
  fi: kansallispuisto, luonnonpuisto, Metsähallitus
  fr: parc national, parc naturel régional, réserve de biosphère, parcs naturels, PNR
  ga: páirc náisiúnta, páirceanna náisiúnta
  hr: nacionalni park, park prirode, Plitvička jezera, Krka
  hu: nemzeti park, natúrpark, nemzeti parkok
  it: parco nazionale, parco naturale, parchi regionali
  lt: nacionalinis parkas, regioninis parkas
  lv: nacionālais parks, dabas parks, nacionālie parki
  mt: park nazzjonali, park naturali, parks nazzjonali, Majjistral
  nl: nationaal park, natuurpark
  pl: park narodowy, park krajobrazowy
  pt: parque nacional, parque natural, parques nacionais, parques naturais, Gerês
  ro: parc național, parc natural, parcuri naționale, parcuri naturale, Delta Dunării
  sk: národný park, chránená krajinná oblasť, CHKO, TANAP
  sl: narodni park, regijski park, Triglavski narodni park, TNP
  sv: nationalpark, biosfärområde
  see: protected area, nature

biodiversity:
  bg: биологично разнообразие, биоразнообразие
  cs: biodiverzita, biologická rozmanitost
  da: biodiversitet, artsrigdom, vild natur, biologisk mangfoldighed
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
  see: nature, species, habitat

species:
  bg: биологичен вид, защитени видове, Червена книга, видове животни, видове растения, застрашени видове
  cs: živočišný druh, ohrožené druhy, výskyt druhů, červený seznam, druhy zvířat, druhy rostlin, chráněné druhy
  da: dyreart, artsfund, truede arter, rødliste, arter, fredede arter
  de: Tierart, Artenschutz, Rote Liste, Artenvorkommen, bedrohte Arten, geschützte Arten, ?Arten
  el: απειλούμενα είδη, προστατευόμενα είδη, ?είδος, είδη φυτών, είδη ζώων
  en: species, endangered species, red list, species occurrence, endangered animals, protected species
  es: especies amenazadas, especie protegida, lista roja, ?especie, especies, peligro de extinción
  et: liigikaitse, ohustatud liigid, punane nimestik, ?liik, liigid
  fi: eliölaji, uhanalaiset lajit, lajihavainnot, punainen lista, eläinlajit, lajit, rauhoitetut lajit
  fr: espèces menacées, espèce protégée, liste rouge, ?espèce
  ga: speiceas, speicis faoi bhagairt, speicis
  hr: ugrožene vrste, zaštićene vrste, crveni popis, ?vrsta, životinjske vrste, biljne vrste, vrste životinja
  hu: védett faj, veszélyeztetett fajok, vörös lista, ?faj, állatfaj, védett állatok
  it: specie protette, specie minacciate, lista rossa, ?specie, specie in pericolo, specie animali
  lt: saugomos rūšys, raudonoji knyga, ?rūšis, augalų rūšys, gyvūnų rūšys
  lv: aizsargājamas sugas, apdraudētas sugas, sarkanā grāmata, ?suga, augu sugas, dzīvnieku sugas
  mt: speċi, speċi mhedda, speċi protetti
  nl: diersoort, beschermde soorten, bedreigde soorten, rode lijst, ?soorten, flora- en faunawet
  pl: gatunki chronione, gatunki zagrożone, czerwona księga, ?gatunek, gatunki, gatunki roślin, gatunki zwierząt
  pt: espécies ameaçadas, espécies protegidas, lista vermelha, ?espécie, espécies, espécies em extinção, animais em extinção
  ro: specii protejate, specii amenințate, lista roșie, ?specie, specii pe cale de dispariție
  sk: chránené druhy, ohrozené druhy, červený zoznam, ?druh, živočíšne druhy, druhy rastlín
  sl: ogrožene vrste, zavarovane vrste, rdeči seznam, ?vrsta, živalske vrste, rastlinske vrste
  sv: artobservation, hotade arter, rödlista, artskydd, djurarter, fridlysta arter, arter
  see: biodiversity, wildlife, plant

invasive species:
  bg: инвазивни видове
  cs: invazní druh, invazní druhy
  da: invasiv art, invasive arter, kæmpebjørneklo, mårhund
  de: invasive Arten, Neophyten, gebietsfremde Arten
  el: χωροκατακτητικά είδη, ξενικά είδη
  en: invasive species, alien species, invasive plants, Asian hornet
  es: especie invasora, especies exóticas invasoras, avispa asiática, cotorra argentina
  et: invasiivne võõrliik, võõrliigid, karuputk, võõrliik
  fi: vieraslaji, haitallinen vieraslaji, lupiini, jättiputki, jättipalsami
  fr: espèce invasive, espèces exotiques envahissantes, frelon asiatique, plante invasive
  ga: speicis ionracha
  hr: invazivna vrsta, invazivne strane vrste
  hu: inváziós faj, özönfaj, selyemkóró, özönnövény
  it: specie invasive, specie aliene, granchio blu, cimice asiatica
  lt: invazinės rūšys, invazinė rūšis, Sosnovskio barštis, Sosnovskio barščio
  lv: invazīva suga, invazīvās sugas
  mt: speċi invażivi
  nl: invasieve exoten, exoten, invasieve soort, Japanse duizendknoop, Aziatische hoornaar
  pl: gatunki inwazyjne, gatunki obce
  pt: espécies invasoras, espécie exótica, vespa asiática, acácias
  ro: specii invazive
  sk: invázne druhy, invázny druh
  sl: invazivne vrste, tujerodne vrste
  sv: invasiva arter, främmande arter, jätteloka, parkslide, invasiv
  see: species, biodiversity

habitat:
  bg: местообитание, биотоп, ареал
  cs: biotop, stanoviště
  da: levested, naturtype, biotop
  de: Lebensraum, Biotop, Biotopkartierung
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

ecosystem:
  bg: екология, ?екосистема
  cs: ekologie, ?ekosystém
  da: økosystemtjenester, ?økologi, ?økosystem
  de: Ökologie, ?Ökosystem, ökologisches System
  el: οικολογία, ?οικοσύστημα, οικολογικός
  en: ecology, ecosystem services, ?ecosystem
  es: ecología, ?ecosistema
  et: ökoloogia, ?ökosüsteem, ökoloogiline, ökoloogilise
  fi: ekologia, ekosysteemipalvelut, ?ekosysteemi
  fr: écologie, ?écosystème
  ga: éiceolaíocht, ?éiceachóras, éiceolaíochta, ?éiceachórais
  hr: ekologija, ?ekosustav
  hu: ökológia, ?ökoszisztéma
  it: ecologia, ?ecosistema
  lt: ekologija, ?ekosistema, ekologinis
  lv: ekoloģija, ?ekosistēma, ekoloģisks
  mt: ekoloġija, ?ekosistema
  nl: ecologie, ?ecosysteem, ecologisch systeem
  pl: ekologia, ?ekosystem, ekosystemy
  pt: ecologia, ?ecossistema
  ro: ecologie, ?ecosistem
  sk: ekológia, ?ekosystém, ekológií
  sl: ekologija, ?ekosistem
  sv: ekologi, ?ekosystem, ekologiskt system
  see: habitat, nature

nature restoration:
  bg: възстановяване на природата, залесяване
  cs: obnova přírody, revitalizace krajiny, renaturace
  da: naturgenopretning
  de: Renaturierung, Wiederherstellung der Natur, Ausgleichsfläche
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
  see: nature conservation, biodiversity

wetland:
  bg: влажна зона, блато, торфище
  cs: mokřad, rašeliniště
  da: vådområde, mose, tørvejord, kær
  de: Feuchtgebiet, Moor, Torf, Sumpf
  el: υγρότοπος, έλος, υγροβιότοπος
  en: wetland, peatland, bog, marsh, swamp, peat
  es: humedal, turbera, marisma, ?pantano
  et: märgala, soo, turbamaa, raba
  fi: kosteikko, suo, turvemaa, suot, räme, suon
  fr: zone humide, tourbière, marais
  ga: bogach, portach, portaigh, bogaigh, móinteach
  hr: močvara, vlažno stanište, treset
  hu: vizes élőhely, mocsár, láp, tőzeg, nádas
  it: zona umida, palude, torbiera
  lt: šlapynė, pelkė, durpynas
  lv: mitrājs, purvs, kūdrājs
  mt: art mistagħdra, għadajjar
  nl: veengebied, moeras, wetland, veen, moerassen, drasland
  pl: mokradło, bagno, torfowisko, mokradeł, bagien
  pt: zona húmida, pântano, turfeira, sapal
  ro: zonă umedă, mlaștină, turbărie, deltă
  sk: mokraď, rašelinisko
  sl: mokrišče, barje, močvirje
  sv: våtmark, torvmark, myr, mossar, kärr, sumpmark
  see: habitat, nature

wildlife:
  bg: диви животни, животни, фауна, глиган, дива свиня, сърна
  cs: živočichové, zvířata, fauna, zvíře, divočák, zvěř, srnec
  da: dyreliv, vilde dyr, fauna, dyr, vildt, hjorte, rådyr
  de: Wildtiere, Tiere, Fauna, wilde Tiere, Rehe, Wildschwein
  el: ζώα, άγρια ζώα, πανίδα
  en: wildlife, animals, fauna, ?animal, wild animals, wild boar
  es: fauna, animales, animales silvestres, animales salvajes, fauna silvestre, jabalíes
  et: loomad, metsloomad, loomastik, metssiga, põder
  fi: eläimet, villieläimet, eläimistö, eläin, villieläin, hirvi, peura
  fr: faune, animaux, animaux sauvages, faune sauvage
  ga: fiadhúlra, ainmhithe, ainmhí, fiabheatha
  hr: životinje, divlje životinje, fauna, divljač, divlja svinja, srna
  hu: állatok, vadállatok, állatvilág, vadállat, vaddisznó, szarvas, állat
  it: fauna, animali, animali selvatici, cinghiali, fauna selvatica
  lt: gyvūnai, laukiniai gyvūnai, gyvūnija, žvėrys, šernai
  lv: dzīvnieki, savvaļas dzīvnieki, fauna, savvaļa, mežacūka, alnis
  mt: annimali, annimali selvaġġi, fawna
  nl: dieren, wilde dieren, fauna, herten, everzwijn, wild zwijn
  pl: zwierzęta, dzikie zwierzęta, fauna, zwierzę, zwierząt, dzik, sarna
  pt: animais, fauna, animais selvagens, ?animal, animal selvagem, javalis, fauna selvagem
  ro: animale, animale sălbatice, faună
  sk: zvieratá, živočíchy, fauna, zviera, diviak, zver, srnec
  sl: živali, divje živali, favna, divjad, srna, divji prašič
  sv: djur, vilda djur, fauna, vilt, rådjur, vildsvin, älg
  see: species, birds, nature

birds:
  bg: птици, орнитология, щъркел, птичи
  cs: ptáci, ornitologie, pták, čáp
  da: fugle, ornitologi, fugletælling, ynglefugle, fuglearter, DOF
  de: Vögel, Vogelschutz, Ornithologie, Brutvögel, Vogelarten, Storch
  el: πουλιά, πτηνά, ορνιθοπανίδα
  en: birds, birdwatching, ornithology, bird watching, bird migration
  es: aves, pájaros, ornitología, avistamiento de aves
  et: linnud, lind, ornitoloogia, linnuliigid, linnuvaatlus
  fi: linnut, lintu, lintuhavainnot, lintulaji, lintuharrastus, pesivät linnut, joutsen
  fr: oiseaux, ornithologie, LPO, migration des oiseaux
  ga: éanlaith, éaneolaíocht, éan, éin, éaneolaíochta
  hr: ptice, ornitologija, roda
  hu: madarak, ornitológia, gólya, madármegfigyelés, madárles, madárfajok, ornitológiai
  it: uccelli, ornitologia, avifauna, birdwatching
  lt: paukščiai, paukštis
  lv: putni, putns, ornitoloģija
  mt: għasafar, għasfur
  nl: vogels, vogel, broedvogels, vogelsoorten, vogelbescherming, ganzen, weidevogels
  pl: ptaki, ptak, ornitologia, ptactwo, bocian
  pt: aves, pássaros, ornitologia, observação de aves, ave
  ro: păsări, ornitologie, barză, observarea păsărilor
  sk: vtáky, vtáctvo, ornitológia, vtáčí, bocian, ornitológií
  sl: ptice, ptiči, ornitologija, štorklja
  sv: fåglar, fågel, ornitologi, fågelskådning, häckande fåglar, fågelarter, örn
  see: wildlife, species

insects:
  bg: насекоми, пеперуди, мравки, оси
  cs: hmyz, motýli, mravenci, vosy, brouci
  da: insekter, sommerfugle, hvepse, bestøvere
  de: Insekten, Insektensterben, Schmetterlinge, Wildbienen, Käfer, Ameisen
  el: έντομα, πεταλούδες
  en: insects, butterflies, pollinators, wasps
  es: insectos, mariposas, polinizadores, avispas
  et: putukad, liblikad, tolmeldajad
  fi: hyönteiset, perhoset, pölyttäjät, hyönteinen, perhonen, muurahainen, ampiaiset
  fr: insectes, papillons, pollinisateurs, frelons
  ga: feithidí, féileacáin, pailneoirí, feithid
  hr: kukci, leptiri, oprašivači, mravi, ose, stjenice, insekti
  hu: rovarok, lepkék, beporzók, pillangó, lepke, hangya, darázs
  it: insetti, farfalle, impollinatori, vespe, calabroni
  lt: vabzdžiai, drugeliai, vabzdys
  lv: kukaiņi, tauriņi, apputeksnētāji
  mt: insetti, friefet, farfett
  nl: insecten, vlinders, bestuivers, kevers, wespen
  pl: owady, motyle, zapylacze, mrówki, osy, mrówek
  pt: insetos, borboletas, polinizadores, vespas
  ro: insecte, fluturi, polenizatori, viespi
  sk: hmyz, motýle, opeľovače, mravce, osy, chrobáky
  sl: žuželke, metulji, opraševalci, mravlje, ose
  sv: insekter, fjärilar, pollinatörer, skalbaggar, getingar
  see: wildlife, beekeeping, mosquito

mosquito:
  bg: комар, тигров комар, пръскане срещу комари
  cs: komár, komáři, postřik komárů
  da: myg, stikmyg, myggestik, mitter
  de: Stechmücken, Tigermücke, Mücken, Schnaken, Gelsen
  el: κουνούπι, κουνούπια, κώνωπας
  en: mosquito, tiger mosquito, dengue, mosquito bite
  es: mosquito, mosquito tigre, dengue, picadura de mosquito
  et: sääsk, sääsed, pistesääsk, pistesääse
  fi: hyttynen, hyttyset, itikka, mäkärä
  fr: moustique, moustique tigre, chikungunya
  ga: muiscít, corrmhíol
  hr: komarac, komarci, tigrasti komarac, prskanje komaraca
  hu: szúnyog, szúnyoggyérítés, szúnyogirtás
  it: zanzara, zanzara tigre, zanzare, dengue
  lt: uodas, uodai
  lv: ods, odi
  mt: nemusa
  nl: mug, muggen, tijgermug, steekmug, muskiet
  pl: komar, komary, kleszcze i komary, odkomarzanie
  pt: mosquito, mosquitos, dengue, picada de mosquito
  ro: țânțar, țânțari, dezinsecție țânțari, tigru asiatic
  sk: komár, komáre, postrek komárov
  sl: komar, komarji, tigrasti komar, piki komarjev
  sv: mygga, myggor, stickmyggor, knott, myggmedel
  see: insects, pest control, infectious disease

wolf:
  bg: вълк, мечка, едри хищници, вълци
  cs: vlk, medvěd, velké šelmy, vlci
  da: ulv, ulve, bjørn, ulvetælling
  de: Wolf, Bär, Luchs, Wolfsmonitoring, Luchse, Wölfe, Wolfsrisse
  el: λύκος, αρκούδα
  en: wolf, bear, lynx, large carnivores, wolves
  es: lobo, oso, lince, grandes carnívoros, osos
  et: hunt, karu, ilves, suurkiskjad, hundid
  fi: susi, karhu, ilves, suurpedot, sudet, ahma
  fr: loup, ours, lynx, grands prédateurs, attaque de loup
  ga: mac tíre, béar, mic tíre
  hr: vuk, medvjed, ris, velike zvijeri
  hu: farkas, medve, hiúz, nagyragadozók, medveriasztás
  it: lupo, orso, lince, grandi carnivori, orsi
  lt: vilkas, lokys, lūšis
  lv: vilks, lācis, lūsis
  mt: lupu, ors
  nl: wolf, wolven, ?beer, lynx, wolvenroedel
  pl: wilk, niedźwiedź, ryś
  pt: lobo, lobo-ibérico, lince, lobos, urso
  ro: lup, urs, râs, carnivore mari, urși, atac de urs
  sk: vlk, medveď, rys, veľké šelmy
  sl: volk, medved, ris, velike zveri, volkovi, medvedje
  sv: varg, björn, lodjur, stora rovdjur, lo, järv
  see: wildlife, hunting and angling

marine mammals:
  bg: морски бозайници, делфин, кит
  cs: mořští savci, velryba, delfín
  da: havpattedyr, hval, sæl, marsvin, delfin
  de: Meeressäuger, Wal, Schweinswal, Robbe, Delfin
  el: θαλάσσια θηλαστικά, φάλαινα, δελφίνι, φώκια, θαλάσσια χελώνα
  en: marine mammals, whale, dolphin, seal
  es: mamíferos marinos, ballena, delfín, cetáceos, foca
  et: mereimetajad, hüljes, vaal, hülged, vaali
  fi: merinisäkkäät, valas, hylje, valaat, hylkeet, norppa, delfiini
  fr: mammifères marins, baleine, dauphin, phoque
  ga: míol mór, deilf, rón, míolta móra, rónta, deilfeanna
  hr: morski sisavci, kit, dupin
  hu: tengeri emlősök, bálna, delfin, bálnák, fóka
  it: mammiferi marini, balena, delfino, cetacei, foca monaca
  lt: jūrų žinduoliai, banginis, delfinas, ruonis
  lv: jūras zīdītāji, valis, delfīns, ronis
  mt: mammiferi tal-baħar, baliena, delfin, delfini, fekruna, fkieren
  nl: zeezoogdieren, walvis, dolfijn, zeehond, walvissen, bruinvis
  pl: ssaki morskie, wieloryb, delfin, foka
  pt: mamíferos marinhos, baleia, golfinho, cetáceos, foca
  ro: mamifere marine, balenă, delfin
  sk: morské cicavce, veľryba, delfín
  sl: morski sesalci, kit, delfin
  sv: marina däggdjur, säl, tumlare, val i havet, delfin
  see: marine environment, wildlife

amphibians and reptiles:
  bg: земноводни, влечуги, змии, жаба, костенурка
  cs: obojživelníci, plazi, žáby, hadi, želva
  da: padder, krybdyr, frøer, slange, hugorm, tudser
  de: Amphibien, Reptilien, Krötenwanderung, Schlangen, Frösche
  el: αμφίβια, ερπετά, φίδια, φίδι, βάτραχοι, σαύρες
  en: amphibians, reptiles, frogs, snakes, turtle, lizard
  es: anfibios, reptiles, ranas, serpientes, tortugas, culebra
  et: kahepaiksed, roomajad, konnad, uss, rästik
  fi: sammakkoeläimet, matelijat, sammakot, käärme, kyy
  fr: amphibiens, reptiles, grenouilles, serpents, tortue
  ga: amfaibiaigh, reiptílí, froganna, frog, earc
  hr: vodozemci, gmazovi, žabe, zmije, kornjača
  hu: kétéltűek, hüllők, békák, kígyók, teknős
  it: anfibi, rettili, rane, serpenti, tartarughe, vipera
  lt: varliagyviai, ropliai, varlės, gyvatė, gyvačių
  lv: abinieki, rāpuļi, ?vardes, čūska, ?varžu
  mt: anfibji, rettili, żrinġijiet, serp, sriep, gremxul
  nl: amfibieën, reptielen, paddentrek, slangen, kikker, padden
  pl: płazy, gady, żaby, wąż, żółw, węży
  pt: anfíbios, répteis, rãs, cobras, cobra, tartaruga
  ro: amfibieni, reptile, broaște, șerpi, broască, șarpe, viperă
  sk: obojživelníky, plazy, žaby, had, korytnačka, korytnačiek
  sl: dvoživke, plazilci, žabe, kače, želva
  sv: groddjur, kräldjur, grodor, ormar, huggorm, paddor
  see: wildlife, species

plant:
  bg: растения, флора, растителност, растение, ботаника, растителен, растителни
  cs: rostlina, rostliny, flóra, vegetace, botanika, květena, rostlinný
  da: planter, flora, vegetation, buske, plantearter
  de: Pflanzen, Pflanzenarten, Flora, Vegetation, botanisch
  el: φυτά, χλωρίδα, βλάστηση
  en: plants, flora, vegetation, botany, plant species, shrubs, botanical
  es: flora, vegetación, botánica, ?planta, vegetal, arbustos
  et: taimed, taimestik, botaanika, taimeliik, taimeliigi
  fi: kasvit, kasvillisuus, kasvisto, pensas, kasvilajit, kasvillisuuden, pensaan
  fr: plantes, flore, végétation, botanique, végétal, herbier
  ga: plandaí, flóra, fásra, planda, luibh
  hr: biljke, flora, vegetacija, botanika, biljni
  hu: növények, növényzet, flóra, növényfaj, bokor, cserje, növényzeti
  it: piante, flora, vegetazione, botanica, vegetale
  lt: augalai, augalija, flora
  lv: augi, flora, veģetācija
  mt: pjanti, flora, veġetazzjoni
  nl: planten, flora, vegetatie, plantensoorten, struiken, begroeiing
  pl: rośliny, roślinność, flora, roślinny, botanika
  pt: plantas, flora, vegetação, botânica, arbustos
  ro: plante, floră, vegetație, botanic, arbuști
  sk: rastliny, flóra, vegetácia, botanika, rastlinný, vegetácií
  sl: rastline, rastlinstvo, flora, botanika, rastlinski
  sv: växter, flora, vegetation, växtarter, buskar
  see: tree, species

tree:
  bg: дърво, градски дървета, кадастър на дърветата, засаждане на дървета, рязане на дървета
  cs: strom, stromy, pasport zeleně, výsadba stromů, dřevina
  da: træ i byen, bytræer, ?træ, træer, fælde træ, træfældning, gadetræer
  de: Baum, Bäume, Baumkataster, Straßenbäume, Bäume pflanzen, Baumbestand, Baumfällung
  el: δέντρο, δέντρα, δένδρα, δεντροφύτευση, κλάδεμα δέντρων
  en: tree, street trees, tree inventory, tree felling, plant a tree, tree planting
  es: árbol, arbolado, arbolado urbano, poda, plantar árboles, árboles
  et: puud, puude register, ?puu, raie linnas
  fi: katupuut, puurekisteri, ?puu, puut, puiden kaato, puunkaato, puunkaadon
  fr: arbre, arbres d'alignement, patrimoine arboré, plantation d'arbres, abattage d'arbre, élagage
  ga: crann, crainn
  hr: stablo, stabla, drveće, sadnja stabala, sječa stabla, stablo u gradu, stabala
  hu: fák, fakataszter, ?fa, fakivágási engedély, faültetés, fasor
  it: albero, alberi, alberature, piantare alberi, potatura, abbattimento alberi
  lt: medis, medžiai, želdiniai
  lv: koks, koki, koku inventarizācija
  mt: siġra, siġar
  nl: boom, bomen, straatbomen, kapvergunning, bomenkap, boomsoorten
  pl: drzewo, drzewa, drzewostan miejski, sadzenie drzew
  pt: árvore, árvores, arvoredo urbano, poda, plantar árvores, corte de árvores
  ro: arbore, arbori, copac, copaci, pom, plantare copaci, toaletare copaci
  sk: strom, stromy, výsadba stromov
  sl: drevo, drevesa, kataster dreves, sajenje dreves
  sv: träd, gatuträd, stadsträd, trädfällning, fälla träd, trädinventering
  see: green space, plant, forest

green space:
  bg: зелени площи, озеленяване, зеленина, косене на трева
  cs: veřejná zeleň, městská zeleň, zeleň, trávník, sečení trávy
  da: grønne områder, grønt areal, grønt område, grønne arealer
  de: Grünfläche, Stadtgrün, begrünt, Stadtbegrünung
  el: χώροι πρασίνου, αστικό πράσινο, πράσινο, πράσινοι χώροι
  en: green space, urban green, open space
  es: zona verde, zonas verdes, jardines públicos, espacios verdes, áreas verdes, zona ajardinada, parques y jardines
  et: haljasala, haljastus
  fi: viheralue, viherrakentaminen, nurmikko, viherrakentamisen
  fr: parc public, espaces verts, espace vert
  ga: spás glas, páirc, spásanna glasa, páirce
  hr: zelena površina, zelene površine, zelenilo, travnjaci, košnja trave
  hu: zöldterület, zöldfelület, zöldterületek, zöldfelületek
  it: parco pubblico, verde pubblico, verde urbano, aree verdi, spazi verdi
  lt: žalioji zona, žaliosios erdvės, želdynai, parkai ir skverai
  lv: zaļā zona, apstādījumi, apzaļumošana
  mt: żona ħadra, spazju miftuħ aħdar, żoni ħodor, ġonna
  nl: groen, openbaar groen, groenvoorziening, groenbeheer, stadsgroen, groenzone, groenvakken, hoofdgroenstructuur, groenstructuur, groenobjecten
  pl: tereny zielone, zieleń miejska, zieleń, trawnik
  pt: espaço verde, áreas verdes, zona verde
  ro: spațiu verde, spații verzi, spațiul verde, zone verzi, parcuri și grădini
  sk: mestská zeleň, verejná zeleň, zeleň, trávnik, kosenie
  sl: zelena površina, zelene površine, zelenica, trava, park in zelenice
  sv: grönområde, grönyta, grönområden, parkmark
  see: tree, garden, public space

animal shelter:
  bg: приют за животни, бездомни кучета, приют, осиновяване на куче, улични кучета
  cs: útulek pro zvířata, psí útulek, útulek, adopce psa, toulaví psi, útulku
  da: dyreinternat, internat for dyr, kattehjem, bortløben kat, omplacering af dyr
  de: Tierheim, Fundtiere, Tiervermittlung, Tierasyl, entlaufene Katze
  el: καταφύγιο ζώων, αδέσποτα ζώα, αδέσποτα, φιλοζωική, αδέσποτος σκύλος
  en: animal shelter, stray animals, animal adoption, adopt a dog, adopt a pet, dog pound, rescue dog
  es: refugio de animales, protectora de animales, perrera, adoptar perro, perro perdido, protectora, animales abandonados
  et: loomade varjupaik, hulkuvad loomad, kodutud loomad, varjupaik, loomakaitseselts, loomakaitseseltsi
  fi: löytöeläimet, eläinsuojelukoti, löytöeläinkoti, löytökissa, karannut koira, eläinten turvakoti, eläinsuojelukodin
  fr: refuge pour animaux, fourrière animale, animaux errants, SPA, adopter un animal, chien perdu
  ga: scáthlann ainmhithe, madraí strae, ISPCA, ainmhithe strae
  hr: sklonište za životinje, azil za pse, udomljavanje pasa, napušteni psi
  hu: állatmenhely, kóbor állatok, menhely, elveszett kutya, kóbor kutya, gazdikereső
  it: canile, gattile, rifugio per animali, randagismo, adottare un cane, cane smarrito
  lt: gyvūnų prieglauda, beglobiai gyvūnai, prieglauda gyvūnams, beglobis
  lv: dzīvnieku patversme, klaiņojoši dzīvnieki, klaiņojoši suņi, bezsaimnieka dzīvnieki, patversme dzīvniekiem
  mt: santwarju tal-annimali, klieb abbandunati, annimali abbandunati, qtates tat-triq
  nl: dierenasiel, dierenopvang, zwerfdieren, vermiste kat, zwerfkat
  pl: schronisko dla zwierząt, bezdomne zwierzęta, ?schronisko, adopcja psa, bezpański pies
  pt: canil, gatil, abrigo de animais, canis, adotar cão, adoção de animais, cão perdido
  ro: adăpost pentru animale, câini fără stăpân, adăposturi de animale, adopție câini, câini comunitari, adopție animale, câine pierdut
  sk: útulok pre zvieratá, karanténna stanica, útulok, adopcia psa, túlavé psy, útulku
  sl: zavetišče za živali, zapuščene živali, zavetišče, posvojitev psa, potepuški psi
  sv: djurhem, hittedjur, katthem, hittekatt, bortsprungen katt
  see: pet, animal welfare

animal welfare:
  bg: хуманно отношение към животните, защита на животните, права на животните, насилие над животни
  cs: ochrana zvířat, dobré životní podmínky zvířat, welfare zvířat, týrání zvířat, práva zvířat
  da: dyrevelfærd, dyrebeskyttelse, dyremishandling, dyreetik, Dyrenes Beskyttelse
  de: Tierschutz, Tierwohl, Tierversuche, Tierquälerei, Tierrechte
  el: καλή διαβίωση των ζώων, προστασία των ζώων, ευζωία ζώων, ευζωία, κακοποίηση ζώων
  en: animal welfare, animal protection, animal testing, animal cruelty, animal rights
  es: bienestar animal, protección animal, maltrato animal, derechos de los animales
  et: loomade heaolu, loomakaitse, loomade väärkohtlemine, loomade väärkohtlemise
  fi: eläinten hyvinvointi, eläinsuojelu, eläinkokeet, eläinrääkkäys, eläinoikeudet, SEY, eläinrääkkäyksen
  fr: bien-être animal, protection animale, maltraitance animale
  ga: leas ainmhithe, cruálacht ainmhithe
  hr: dobrobit životinja, zaštita životinja, zlostavljanje životinja, prava životinja
  hu: állatjólét, állatvédelem, állatkínzás, állatvédő, állatjólétek, állatvédelmi
  it: benessere animale, protezione degli animali, maltrattamento animali, diritti degli animali
  lt: gyvūnų gerovė, gyvūnų apsauga
  lv: dzīvnieku labturība, dzīvnieku aizsardzība, cietsirdība pret dzīvniekiem
  mt: benesseri tal-annimali, trattament xieraq tal-annimali, moħqrija tal-annimali
  nl: dierenwelzijn, dierenbescherming, dierproeven, dierenmishandeling, dierenrechten
  pl: dobrostan zwierząt, ochrona zwierząt, prawa zwierząt, znęcanie nad zwierzętami
  pt: bem-estar animal, proteção animal, maus-tratos a animais, direitos dos animais
  ro: bunăstarea animalelor, protecția animalelor, cruzime față de animale, drepturile animalelor
  sk: ochrana zvierat, dobré životné podmienky zvierat, týranie zvierat, práva zvierat
  sl: dobrobit živali, zaščita živali, mučenje živali, pravice živali
  sv: djurskydd, djurvälfärd, djurförsök, djurplågeri, djurens rätt
  see: livestock, animal shelter

pest control:
  bg: борба с вредители, дератизация, дезинсекция, хлебарки, дървеници, плъхове, мишки у дома
  cs: deratizace, hubení škůdců, potkani, štěnice, švábi, dezinsekce
  da: skadedyrsbekæmpelse, rotter, rotteanmeldelse, skadedyr, rottefænger, væggelus, anmeld rotter
  de: Schädlingsbekämpfung, Ratten, Kammerjäger, Schädlinge, Bettwanzen, Ungeziefer, Rattenbekämpfung
  el: απεντόμωση, μυοκτονία, καταπολέμηση παρασίτων, κατσαρίδες, ποντίκια
  en: pest control, rats, vermin, mice, cockroaches, bed bugs, exterminator
  es: control de plagas, desratización, ratas, cucarachas, fumigación, chinches, fumigar
  et: kahjuritõrje, rotid, prussakad, lutikad, hiired, deratisatsioon
  fi: tuholaistorjunta, rotat, tuholaiset, hiiret, rotta, lutikat
  fr: lutte contre les nuisibles, dératisation, rats, dératiseur, punaises de lit, cafards, nuisibles
  ga: rialú lotnaidí, francaigh, luchóga, lotnaidí
  hr: deratizacija, dezinsekcija, suzbijanje štetnika, štakori, žohari
  hu: kártevőirtás, rágcsálóirtás, patkány, rovarirtás, poloska, patkányirtás, poloskák
  it: disinfestazione, derattizzazione, ratti, ?topi, scarafaggi, blatte, cimici dei letti
  lt: kenkėjų kontrolė, deratizacija, žiurkės, dezinsekcija, tarakonai, blakės
  lv: kaitēkļu apkarošana, deratizācija, žurkas, dezinsekcija, prusaki, peles, blaktis
  mt: kontroll tal-pesti, firien, wirdien, ġrieden, pest control
  nl: ongediertebestrijding, plaagdierbeheersing, ratten, ongedierte, muizen, rattenbestrijding, kakkerlakken
  pl: zwalczanie szkodników, deratyzacja, szczury, dezynsekcja, karaluchy, pluskwy
  pt: controlo de pragas, desratização, ratos, desinfestação, ratazanas, percevejos, pragas urbanas
  ro: deratizare, dezinsecție, combaterea dăunătorilor, șobolani, gândaci, ploșnițe, deratizări
  sk: deratizácia, dezinsekcia, potkany, myši v dome, ploštice, šváby, deratizácií
  sl: deratizacija, zatiranje škodljivcev, podgane, miši, stenice, ščurki, dezinsekcija
  sv: skadedjursbekämpning, skadedjur, råttor, ohyra, vägglöss, Anticimex
  see: hygiene, mosquito

algae:
  bg: водорасли, цъфтеж на водата
  cs: řasy, sinice, vodní květ
  da: alger, blågrønalger, algeopblomstring
  de: Algen, Blaualgen, Algenblüte
  el: φύκη, φύκια, κυανοβακτήρια
  en: algae, algal bloom, blue-green algae, seaweed
  es: algas, cianobacterias, floración de algas, alga, sargazo
  et: vetikad, sinivetikad
  fi: levät, sinilevä, levätilanne, sinilevätilanne, levätilanteen, sinilevätilanteen, leväkukinta
  fr: algues, cyanobactéries, algues vertes
  ga: algaí, feamainn
  hr: alge, cvjetanje mora, cijanobakterije
  hu: alga, kékalga, algavirágzás
  it: alghe, cianobatteri, fioritura algale, alga, mucillagine
  lt: dumbliai, melsvabakterės
  lv: aļģes, zilaļģes, ūdens ziedēšana
  mt: alka, alga
  nl: algen, blauwalg
  pl: glony, sinice, zakwit sinic, wodorosty
  pt: algas, cianobactérias, alga, sargaço
  ro: alge, cianobacterii, înflorire algală
  sk: riasy, sinice, vodný kvet
  sl: alge, modrozelene alge, cvetenje morja
  sv: alger, algblomning, cyanobakterier
  see: bathing water, water quality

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
  bg: мониторинг на околната среда, измервателна станция
  cs: monitoring životního prostředí, měřicí stanice
  da: miljøovervågning, målestation, miljømåling
  de: Umweltmonitoring, Umweltüberwachung, Messstation, Messnetz, Umweltmessung
  el: περιβαλλοντική παρακολούθηση, σταθμός μέτρησης
  en: environmental monitoring, monitoring station, environmental sensor
  es: vigilancia ambiental, estación de medición, control ambiental
  et: keskkonnaseire, seirejaam
  fi: ympäristön seuranta, mittausasema
  fr: surveillance de l'environnement, station de mesure
  ga: monatóireacht comhshaoil
  hr: praćenje stanja okoliša, mjerna postaja
  hu: környezeti monitoring, mérőállomás
  it: monitoraggio ambientale, centralina di monitoraggio, rilevamento ambientale
  lt: aplinkos monitoringas, matavimo stotis, matavimo stočių
  lv: vides monitorings, novērojumu stacija
  mt: monitoraġġ ambjentali
  nl: milieumonitoring, meetstation, meetnet, milieumeting
  pl: monitoring środowiska, stacja pomiarowa
  pt: monitorização ambiental, estação de medição, estações de medição, monitoramento ambiental
  ro: monitorizarea mediului, stație de măsurare
  sk: monitorovanie životného prostredia, meracia stanica
  sl: monitoring okolja, merilna postaja
  sv: miljöövervakning, mätstation, miljömätning
  see: environment, air quality, weather station

environmental impact assessment:
  bg: оценка на въздействието върху околната среда, ОВОС
  cs: posuzování vlivů na životní prostředí, EIA
  da: miljøkonsekvensvurdering, VVM
  de: Umweltverträglichkeitsprüfung, UVP, Umweltprüfung
  el: μελέτη περιβαλλοντικών επιπτώσεων, ΜΠΕ, περιβαλλοντική αδειοδότηση, περιβαλλοντικές επιπτώσεις
  en: environmental impact assessment, EIA, strategic environmental assessment, environmental impact, impact study
  es: evaluación de impacto ambiental, impacto ambiental, EIA, estudio de impacto ambiental, evaluación ambiental
  et: keskkonnamõju hindamine, KMH, keskkonnamõju
  fi: ympäristövaikutusten arviointi, YVA
  fr: évaluation environnementale, étude d'impact, impact environnemental
  ga: measúnacht tionchair timpeallachta
  hr: procjena utjecaja na okoliš, PUO
  hu: környezeti hatásvizsgálat, KHV
  it: valutazione di impatto ambientale, VAS, VIA ambientale, studio di impatto ambientale, impatto ambientale
  lt: poveikio aplinkai vertinimas, PAV
  lv: ietekmes uz vidi novērtējums, IVN
  mt: valutazzjoni tal-impatt ambjentali, EIA
  nl: milieueffectrapportage, milieueffectrapport, m.e.r.
  pl: ocena oddziaływania na środowisko, OOŚ
  pt: avaliação de impacte ambiental, AIA, impacto ambiental, estudo de impacto ambiental
  ro: evaluarea impactului asupra mediului, EIM, impact asupra mediului, studiu de impact, acord de mediu
  sk: posudzovanie vplyvov na životné prostredie, EIA
  sl: presoja vplivov na okolje, PVO
  sv: miljökonsekvensbeskrivning, MKB
  see: environmental protection, industrial emissions

eco-label:
  bg: екомаркировка, екознак
  cs: ekoznačka, ekologicky šetrný výrobek, ekoznaček
  da: miljømærke, svanemærket
  de: Umweltzeichen, Blauer Engel, EU-Umweltzeichen
  el: οικολογικό σήμα, οικολογική ετικέτα, Ecolabel
  en: eco-label, EU Ecolabel
  es: etiqueta ecológica, ecoetiqueta, ecolabel, sello ecológico
  et: ökomärgis, keskkonnamärgis, ökomärgised, keskkonnamärgised
  fi: ympäristömerkki, joutsenmerkki
  fr: écolabel, label écologique, Ecolabel européen
  ga: éicilipéad
  hr: znak zaštite okoliša, ekooznaka
  hu: ökocímke, környezetbarát termék, ökocímkék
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
  sv: miljömärkning, svanenmärkt
  see: sustainability, carbon footprint

environmental education:
  bg: екологично образование, екологично възпитание
  cs: ekologická výchova, environmentální výchova, ekovýchova
  da: miljøundervisning, naturvejledning
  de: Umweltbildung, Bildung für nachhaltige Entwicklung
  el: περιβαλλοντική εκπαίδευση
  en: environmental education, climate education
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

green roof:
  bg: зелен покрив, зелена фасада
  cs: zelená střecha
  da: grønt tag, grønne tage
  de: Dachbegrünung, Gründach, Fassadenbegrünung, Entsiegelung
  el: πράσινη στέγη, φυτεμένο δώμα
  en: green roof, green facade, green infrastructure, living wall
  es: cubierta verde, infraestructura verde, tejado verde, techo verde, jardín vertical, azotea verde
  et: haljaskatus, murukatus
  fi: viherkatto
  fr: toiture végétalisée, végétalisation, infrastructure verte, toit végétalisé, toits verts
  ga: díon glas
  hr: zeleni krov, zelena infrastruktura
  hu: zöldtető, zöldinfrastruktúra, zöldinfrastruktúrai
  it: tetto verde, infrastruttura verde, verde pensile
  lt: žaliasis stogas
  lv: zaļais jumts
  mt: bejt aħdar
  nl: groendak, groen dak, groene gevel
  pl: zielony dach, zielona infrastruktura
  pt: cobertura verde, infraestrutura verde, telhado verde, jardim vertical
  ro: acoperiș verde, infrastructură verde, acoperișuri verzi
  sk: zelená strecha
  sl: zelena streha
  sv: grönt tak, gröna tak
  see: green space, climate adaptation, stormwater

indoor air:
  bg: въздух в помещенията, микроклимат, мухъл, мухъл в дома
  cs: vnitřní ovzduší, kvalita vnitřního vzduchu, plíseň, plísně v bytě, plísně
  da: indeklima, skimmelsvamp, luftrenser, skimmel, ventilere
  de: Raumluft, Innenraumluft, CO2-Ampel, Schimmel, Luftreiniger, Raumklima
  el: ποιότητα εσωτερικού αέρα, μούχλα, αερισμός χώρων
  en: indoor air quality, indoor climate, mould, mold, damp, indoor air
  es: calidad del aire interior, moho, aire interior, humedad en casa, ventilación interior
  et: siseõhk, sisekliima, hallitus, siseõhu
  fi: sisäilma, sisäilmaongelma, homevaurio, ilmanpuhdistin, home, homekoulu, ilmanpuhdistimen
  fr: air intérieur, qualité de l'air intérieur, moisissures, aération
  ga: aer laistigh, múscán, múscáin
  hr: kvaliteta zraka u zatvorenom, plijesan, plijesan u stanu
  hu: beltéri levegőminőség, penész, légtisztító, szellőztetés
  it: qualità dell'aria indoor, aria interna, muffa, aria in casa, qualità aria interna
  lt: patalpų oras, mikroklimatas, pelėsis
  lv: iekštelpu gaisa kvalitāte, iekštelpu gaiss, pelējums
  mt: arja ta' ġewwa, moffa
  nl: binnenklimaat, binnenlucht, schimmel, luchtreiniger, ventileren, binnenluchtkwaliteit
  pl: jakość powietrza wewnętrznego, pleśń, grzyb na ścianie
  pt: qualidade do ar interior, bolor, ar interior, humidade em casa, mofo
  ro: calitatea aerului interior, mucegai, mucegai în casă, aer în casă, igrasie
  sk: kvalita vnútorného vzduchu, pleseň, pleseň v byte, plesne
  sl: kakovost notranjega zraka, plesen, plesen v stanovanju
  sv: inomhusmiljö, inomhusluft, mögel, luftrenare, inneklimat, OVK
  see: air quality, air conditioning

climate model:
  bg: климатичен модел, климатични сценарии
  cs: klimatický model, klimatický scénář
  da: klimamodel, klimascenarie, klimaatlas
  de: Klimamodell, Klimaszenario, Klimaprojektion
  el: κλιματικό μοντέλο, κλιματικό σενάριο
  en: climate model, climate projection, climate scenario, reanalysis
  es: modelo climático, proyección climática, escenario climático
  et: kliimamudel, kliimastsenaarium, kliimamudeli
  fi: ilmastomalli, ilmastoskenaario
  fr: modèle climatique, projections climatiques, scénario climatique
  ga: samhail aeráide
  hr: klimatski model, klimatski scenarij
  hu: éghajlati modell, klímamodell, klímaforgatókönyv
  it: modello climatico, scenari climatici, proiezioni climatiche
  lt: klimato modelis, klimato scenarijus
  lv: klimata modelis, klimata scenārijs
  mt: mudell klimatiku
  nl: klimaatmodel, klimaatscenario
  pl: model klimatyczny, scenariusz klimatyczny
  pt: modelo climático, cenário climático, projeções climáticas
  ro: model climatic, scenariu climatic
  sk: klimatický model, klimatický scenár
  sl: podnebni model, podnebni scenarij
  sv: klimatmodell, klimatscenario
  see: climate change, climate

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
  fr: périmètre de protection de captage, aire d'alimentation de captage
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

river basin management:
  bg: управление на речните басейни, Рамкова директива за водите
  cs: plán povodí, rámcová směrnice o vodách
  da: vandområdeplan, vandrammedirektivet
  de: Flussgebiet, Wasserrahmenrichtlinie, Bewirtschaftungsplan
  el: σχέδιο διαχείρισης υδάτων
  en: river basin management, catchment area, water framework directive
  es: plan hidrológico, directiva marco del agua
  et: veemajanduskava, vesikond, vesikonna
  fi: vesienhoito, vesipuitedirektiivi, vesienhoidon
  fr: SDAGE, directive-cadre sur l'eau
  ga: plean bainistíochta abhantraí
  hr: slivno područje, plan upravljanja vodnim područjima
  hu: vízgyűjtő-gazdálkodási terv, víz keretirányelv
  it: piano di gestione delle acque, direttiva quadro acque
  lt: upės baseinas, upių baseinų valdymas
  lv: upju baseinu apsaimniekošana
  mt: baċir tax-xmara, ġestjoni tal-baċiri
  nl: stroomgebiedbeheerplan, kaderrichtlijn water
  pl: dorzecze, plan gospodarowania wodami
  pt: plano de gestão de região hidrográfica, diretiva-quadro da água
  ro: plan de management bazinal
  sk: plán manažmentu povodí
  sl: povodje, načrt upravljanja voda
  sv: vattendirektivet, åtgärdsprogram för vatten
  see: water, river, water quality

methane:
  bg: метан, амоняк
  cs: metan, amoniak, čpavek, čpavku
  da: metan, ammoniak
  de: Methan, Ammoniak, Lachgas
  el: μεθάνιο, αμμωνία, μεθανίου
  en: methane, ammonia, nitrous oxide
  es: metano, amoníaco
  et: metaan, ammoniaak
  fi: metaani, ammoniakki, ammoniakin
  fr: méthane, ammoniac
  ga: meatán, amóinia, meatáin
  hr: metan, amonijak
  hu: metán, ammónia, ammóniák
  it: emissioni di metano, ammoniaca
  lt: metanas, amoniakas
  lv: metāns, amonjaks
  mt: metan, ammonijaka
  nl: methaan, ammoniak
  pl: metan, amoniak
  pt: metano, amoníaco, amónia
  ro: metan, amoniac
  sk: metán, amoniak, čpavok, čpavku
  sl: metan, amonijak
  sv: metan, ammoniak
  see: greenhouse gas, livestock, natural gas

environmental crime:
  bg: екологични престъпления, екологични нарушения
  cs: ekologická trestná činnost, ekologická havárie
  da: miljøkriminalitet, miljøuheld
  de: Umweltkriminalität, Umweltunfall, Umweltdelikt
  el: περιβαλλοντικό έγκλημα, περιβαλλοντική παράβαση
  en: environmental crime, environmental accident, environmental inspection
  es: delito ambiental, infracción ambiental
  et: keskkonnakuritegu, keskkonnarikkumine, keskkonnarikkumise
  fi: ympäristörikos, ympäristövahinko, ympäristörikoksen, ympäristövahingon
  fr: criminalité environnementale, infraction environnementale, accident industriel
  ga: coir chomhshaoil
  hr: kazneno djelo protiv okoliša, ekološki incident
  hu: környezeti bűncselekmény, környezeti kár
  it: reati ambientali, ecomafia, danno ambientale, inquinamento doloso, terra dei fuochi
  lt: aplinkosaugos pažeidimai, nusikaltimai aplinkai
  lv: vides noziegums, vides pārkāpumi
  mt: reati ambjentali
  nl: milieucriminaliteit, milieudelict, milieu-incident
  pl: przestępstwa przeciwko środowisku, szkoda w środowisku
  pt: crime ambiental, infração ambiental
  ro: infracțiuni de mediu, accident de mediu
  sk: environmentálna kriminalita, environmentálna havária
  sl: okoljska kriminaliteta, okoljska nesreča
  sv: miljöbrott, miljöolycka
  see: environmental protection, crime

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
  fr: surveillance des eaux usées, SUM'EAU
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

sustainable consumption:
  bg: устойчиво потребление, екологични продукти, zero waste, еко продукти
  cs: udržitelná spotřeba, ekologické výrobky, zero waste, ekologické produkty
  da: bæredygtigt forbrug, grønne produkter
  de: nachhaltiger Konsum, umweltfreundliche Produkte, Unverpackt
  el: βιώσιμη κατανάλωση, οικολογικά προϊόντα, οικολογικός τρόπος ζωής
  en: sustainable consumption, green products, eco-friendly, green shopping, ethical consumption, zero waste
  es: consumo sostenible, productos ecosostenibles, consumo responsable, productos sostenibles, consumo ecológico, vida sostenible
  et: säästev tarbimine, keskkonnasõbralikud tooted
  fi: kestävä kulutus, ympäristöystävällinen, ympäristöystävällisen
  fr: consommation responsable, produits écologiques, consommation durable, produits durables, zéro déchet
  ga: tomhaltas inbhuanaithe
  hr: održiva potrošnja, ekološki prihvatljivi proizvodi, zero waste
  hu: fenntartható fogyasztás, környezetbarát termékek
  it: consumo sostenibile, prodotti ecosostenibili, prodotti ecologici, vivere sostenibile, consumo responsabile
  lt: tvarus vartojimas, aplinkai draugiški gaminiai
  lv: ilgtspējīgs patēriņš, videi draudzīgi produkti
  mt: konsum sostenibbli
  nl: duurzame consumptie, milieuvriendelijke producten
  pl: zrównoważona konsumpcja, produkty ekologiczne, produkty eko, zero waste, ekologiczne produkty
  pt: consumo sustentável, produtos amigos do ambiente, produtos ecológicos, consumo responsável, vida sustentável
  ro: consum durabil, consum responsabil, produse ecologice durabile, viață sustenabilă
  sk: udržateľná spotreba, ekologické výrobky, zero waste, eko výrobky
  sl: trajnostna potrošnja, okolju prijazni izdelki, zero waste, eko izdelki
  sv: hållbar konsumtion, miljövänliga produkter
  see: sustainability, eco-label
