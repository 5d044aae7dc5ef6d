# Energy: electricity, gas, heating, renewables, grids, meters, emissions, buildings.

energy:
  bg: енергия, енергетика, енергиен, енергийни
  cs: energie, energetika, energetický
  da: energi, energikilde
  de: Energie, Energieversorgung
  el: ενέργεια, ενεργειακός
  en: energy, energy supply, power supply
  es: energía, energético
  et: energia, energeetika, energeetiline, energeetilise
  fi: energia, energialähde, energialähteen
  fr: énergie, énergétique
  ga: fuinneamh
  hr: energija, energetika, energetski
  hu: energia, energetika, energiák, energiaforrás, energetikai
  it: energia, energetico
  lt: energija, energetika, energetinis
  lv: enerģija, enerģētika, enerģētisks
  mt: enerġija, enerġetiku
  nl: energie, energievoorziening, energetisch
  pl: energia, energetyka, energetyczny
  pt: energia, energético
  ro: energie, energetică
  sk: energia, energetika, energetický, energií
  sl: energija, energetika, energetski
  sv: energi, energiförsörjning, energikälla
  see: electricity, natural gas, renewable energy

electricity:
  bg: електричество, електроенергия, ток, електрически
  cs: elektřina, elektrická energie, elektrický, proud, elektrický proud
  da: elektricitet, strøm, el, elektrisk, elforsyning, strømforsyning
  de: Strom, Elektrizität, Elektrizitätsversorgung, elektrischer Strom, Stromversorgung
  el: ηλεκτρική ενέργεια, ηλεκτρισμός, ρεύμα, ηλεκτρικό ρεύμα, ηλεκτρικός
  en: electricity, electric power, mains power, electrical energy
  es: electricidad, energía eléctrica, ?luz, corriente eléctrica, luz eléctrica, suministro eléctrico
  et: elekter, elektrienergia, vool, elektri, kilovatt-tund, voolu
  fi: sähkö, sähköenergia, ?virta, sähkövirta, sähköinen energia
  fr: électricité, électrique, courant électrique, EDF, ?courant
  ga: leictreachas, leictreach, leictreachais, aibhléis
  hr: električna energija, struja, električni, elektrika
  hu: villamos energia, villany, elektromos áram, elektromosság, áramellátás, villamosság, áram
  it: energia elettrica, elettricità, corrente elettrica, ?luce, elettrico
  lt: elektra, elektros energija, srovė
  lv: elektrība, elektroenerģija, strāva, elektrisks
  mt: elettriku, dawl, kurrent, elettriċità
  nl: elektriciteit, ?stroom, elektrisch, stroomvoorziening, stroomlevering
  pl: energia elektryczna, prąd, elektryczność, elektryczny, prąd elektryczny
  pt: eletricidade, energia elétrica, ?luz, corrente elétrica, EDP, elétrica
  ro: energie electrică, electricitate, curent electric, ?curent, ?lumină
  sk: elektrina, elektrická energia, elektrický prúd, ?prúd
  sl: električna energija, elektrika, električni, tok
  sv: el, elektricitet, elkraft, ?ström, elektrisk, kraft och el
  see: energy, electricity grid, power plant

electricity consumption:
  bg: потребление на електроенергия, разход на ток, консумация на ток, потребление на ток
  cs: spotřeba elektřiny, spotřeba proudu, spotřeba elektrické energie
  da: elforbrug, strømforbrug, kWh, spare strøm
  de: Stromverbrauch, Lastgang, Lastprofil, Strom sparen
  el: κατανάλωση ηλεκτρικής ενέργειας, κατανάλωση ρεύματος, κιλοβατώρες, kWh
  en: electricity consumption, electricity demand, load profile, power consumption, electricity usage, kWh
  es: consumo eléctrico, consumo de electricidad, demanda eléctrica, consumo de luz, kWh, curva de carga
  et: elektritarbimine, elektrienergia tarbimine, elektrikulu, elektri tarbimine, elektritarbimise
  fi: sähkönkulutus, sähkön kulutus, sähkönkäyttö, kWh, sähkönkulutuksen
  fr: consommation d'électricité, consommation électrique, courbe de charge, conso électrique, kWh
  ga: tomhaltas leictreachais, éileamh leictreachais
  hr: potrošnja električne energije, potrošnja struje, potrošnja elektrike
  hu: áramfogyasztás, villamosenergia-fogyasztás, kWh, villanyfogyasztás
  it: consumo elettrico, consumi elettrici, domanda elettrica, consumo di energia elettrica, consumo di elettricità, kWh
  lt: elektros suvartojimas, elektros energijos vartojimas, elektros sąnaudos, kilovatvalandės, kWh, kilovatvalandžių
  lv: elektrības patēriņš, elektroenerģijas patēriņš, kilovatstundas, kWh
  mt: konsum tal-elettriku, konsum tad-dawl
  nl: stroomverbruik, elektriciteitsverbruik, stroom besparen, kWh
  pl: zużycie energii elektrycznej, zużycie prądu, pobór prądu
  pt: consumo de eletricidade, consumo elétrico, consumo de luz, kWh
  ro: consum de energie electrică, consum de curent, kWh, consum de electricitate
  sk: spotreba elektriny, spotreba elektrickej energie, spotreba prúdu
  sl: poraba električne energije, poraba elektrike, poraba toka
  sv: elförbrukning, elanvändning, strömförbrukning, spara el, kWh
  see: energy consumption, smart meter, electricity

energy consumption:
  bg: потребление на енергия, енергопотребление
  cs: spotřeba energie
  da: energiforbrug
  de: Energieverbrauch, Energiebedarf, Endenergieverbrauch
  el: κατανάλωση ενέργειας
  en: energy consumption, energy use, energy demand, energy usage, power use
  es: consumo energético, consumo de energía, gasto energético, gasto de energía
  et: energiatarbimine, energia tarbimine, energiakulu, energiatarbimise
  fi: energiankulutus, energian kulutus, energiankäyttö, energiankulutuksen
  fr: consommation d'énergie, consommation énergétique, conso énergie
  ga: tomhaltas fuinnimh, ídiú fuinnimh
  hr: potrošnja energije
  hu: energiafogyasztás, energiafelhasználás
  it: consumo energetico, consumi energetici, consumo di energia
  lt: energijos suvartojimas, energijos vartojimas, energijos sąnaudos
  lv: enerģijas patēriņš
  mt: konsum tal-enerġija
  nl: energieverbruik, energiegebruik, energievraag
  pl: zużycie energii, pobór energii
  pt: consumo de energia, consumo energético, gasto de energia
  ro: consum de energie, consum energetic, consumuri energetice
  sk: spotreba energie
  sl: poraba energije, raba energije
  sv: energianvändning, energiförbrukning, energiåtgång
  see: energy, energy efficiency, electricity consumption

electricity generation:
  bg: производство на електроенергия, енергиен микс
  cs: výroba elektřiny, energetický mix
  da: elproduktion, strømproduktion
  de: Stromerzeugung, Strommix, Stromproduktion, Strom erzeugen
  el: παραγωγή ηλεκτρικής ενέργειας, ενεργειακό μείγμα, ηλεκτροπαραγωγή, παραγωγή ρεύματος
  en: electricity generation, power generation, energy mix, electricity production, power production, generate electricity
  es: generación eléctrica, producción eléctrica, mix energético, generar electricidad
  et: elektritootmine, elektrienergia tootmine, elektri tootmine, elektritootmise
  fi: sähköntuotanto, tuottaa sähköä, sähkön tuotanto, sähköntuotannon
  fr: production d'électricité, mix électrique, mix énergétique, ?production électrique, produire de l'électricité
  ga: giniúint leictreachais
  hr: proizvodnja električne energije
  hu: áramtermelés, villamosenergia-termelés, energiamix, áramot termelni
  it: produzione di energia elettrica, mix energetico, produzione di elettricità, generazione elettrica, produrre energia
  lt: elektros gamyba, elektros energijos gamyba
  lv: elektroenerģijas ražošana, elektrības ražošana
  mt: ġenerazzjoni tal-elettriku
  nl: elektriciteitsproductie, stroomopwekking, energiemix, stroomproductie, stroom opwekken
  pl: produkcja energii elektrycznej, wytwarzanie energii, miks energetyczny, produkcja prądu
  pt: produção de eletricidade, mix energético, produzir eletricidade, geração de energia
  ro: producția de energie electrică, mix energetic, producere energie electrică, generare energie, producerea energiei
  sk: výroba elektriny, energetický mix
  sl: proizvodnja električne energije
  sv: elproduktion, kraftproduktion, elmix, producera el, elgenerering
  see: power plant, renewable energy, electricity

power plant:
  bg: електроцентрала, електрическа централа, централа
  cs: elektrárna, elektráren
  da: kraftværk, elværk, kulkraftværk
  de: Kraftwerk, Stromerzeugungsanlage, Marktstammdatenregister, Kohlekraftwerk, Gaskraftwerk
  el: σταθμός παραγωγής ηλεκτρικής ενέργειας, εργοστάσιο ρεύματος, ηλεκτροπαραγωγικός σταθμός, εργοστάσιο ηλεκτροπαραγωγής
  en: power plant, power station, generating unit
  es: central eléctrica, planta de generación, central térmica, ciclo combinado
  et: elektrijaam
  fi: voimalaitos, voimala, hiilivoimala, voimalaitoksen
  fr: centrale électrique, centrale de production, centrales
  ga: stáisiún cumhachta, gléasra cumhachta
  hr: elektrana
  hu: erőmű, erőművek, szénerőmű, gázerőmű, szénerőművek, gázerőművek
  it: centrale elettrica, impianto di generazione, centrale termoelettrica
  lt: elektrinė, jėgainė
  lv: elektrostacija
  mt: power station, impjant tal-enerġija
  nl: elektriciteitscentrale, energiecentrale, krachtcentrale, kolencentrale, gascentrale, elektriciteitscentrales, ?centrale
  pl: elektrownia
  pt: central elétrica, centro eletroprodutor, centrais elétricas, usina elétrica, central térmica
  ro: centrală electrică, termocentrală
  sk: elektráreň, elektrárne
  sl: elektrarna
  sv: kraftverk, elverk, kraftstation, kolkraftverk
  see: electricity generation, nuclear energy, hydropower

renewable energy:
  bg: възобновяема енергия, ВЕИ, зелена енергия, зелен ток, възобновяеми източници
  cs: obnovitelné zdroje, obnovitelná energie, OZE, zelená energie, zelená elektřina
  da: vedvarende energi, grøn energi, grøn strøm, VE, bæredygtig energi, alternativ energi
  de: erneuerbare Energien, Ökostrom, EEG, Grünstrom, Erneuerbare, regenerative Energien, grüne Energie
  el: ανανεώσιμες πηγές ενέργειας, ΑΠΕ, πράσινη ενέργεια, ανανεώσιμες πηγές, ανανεώσιμη ενέργεια
  en: renewable energy, renewables, green energy, green electricity, clean energy, green power
  es: energía renovable, energías renovables, energía verde, renovables, energía limpia
  et: taastuvenergia, roheenergia, taastuvad energiaallikad, roheline energia, rohelepe
  fi: uusiutuva energia, vihreä sähkö, uusiutuvat, vihreä energia, ekosähkö
  fr: énergie renouvelable, énergies renouvelables, électricité verte, EnR, énergie verte, renouvelables, énergie propre
  ga: fuinneamh in-athnuaite, fuinneamh glas, foinsí in-athnuaite
  hr: obnovljiva energija, obnovljivi izvori energije, OIE, zelena energija, zelena struja, obnovljivi izvori
  hu: megújuló energia, zöldenergia, megújulók, zöld energia, zöld áram, zöldenergiák
  it: energia rinnovabile, fonti rinnovabili, FER, energia verde, rinnovabili, energia pulita
  lt: atsinaujinanti energija, atsinaujinantys ištekliai, AEI, žalioji energija, atsinaujinantys šaltiniai, atsinaujinanti energetika
  lv: atjaunojamā enerģija, atjaunīgie energoresursi, zaļā enerģija, atjaunojamie energoresursi, atjaunīgā enerģija, AER
  mt: enerġija rinnovabbli, sorsi rinnovabbli, enerġija alternattiva, enerġija ħadra
  nl: hernieuwbare energie, duurzame energie, groene stroom, groene energie, duurzame stroom, hernieuwbare
  pl: odnawialne źródła energii, OZE, zielona energia, energia odnawialna, zielony prąd, ekologiczna energia
  pt: energia renovável, energias renováveis, energia verde, renováveis, energia limpa
  ro: energie regenerabilă, surse regenerabile, energie verde, regenerabile, energie curată
  sk: obnoviteľné zdroje energie, OZE, zelená energia, zelená elektrina
  sl: obnovljivi viri energije, OVE, zelena energija, zelena elektrika, obnovljivi viri
  sv: förnybar energi, grön el, förnybart, förnybar el, grön energi
  see: energy, solar power, wind power

solar power:
  bg: слънчева енергия, фотоволтаици, соларни панели, фотоволтаик, фотоволтаична система, соларни системи, слънчеви панели
  cs: solární energie, fotovoltaika, solární panely, FVE, fotovoltaické panely, solár, fotovoltaická elektrárna
  da: solenergi, solceller, solcelleanlæg, solpanel, solstrøm
  de: Photovoltaik, Solarenergie, Solaranlage, PV, Solarstrom, Solar, Fotovoltaik
  el: ηλιακή ενέργεια, φωτοβολταϊκά, ηλιακά πάνελ, ηλιακός συλλέκτης, φωτοβολταϊκά στη στέγη
  en: solar power, photovoltaics, solar panels, PV, solar energy, solar
  es: energía solar, fotovoltaica, placas solares, paneles solares, placa solar, paneles fotovoltaicos, instalación fotovoltaica
  et: päikeseenergia, päikesepaneelid, päikeseelekter, päikesepaneel, päikesejaam, päikeseelektri
  fi: aurinkoenergia, aurinkosähkö, aurinkopaneelit, aurinkokenno, aurinkovoima
  fr: énergie solaire, photovoltaïque, panneaux solaires, solaire, panneaux photovoltaïques
  ga: fuinneamh gréine, painéil ghréine, fótavoltach, painéal gréine, grianphainéil, cumhacht na gréine
  hr: solarna energija, fotonapon, solarni paneli, sunčana elektrana, solari, solarne ploče, solarna elektrana
  hu: napenergia, napelem, fotovoltaikus, napelemek, szolár, napelemes rendszer, napelemrendszer
  it: energia solare, fotovoltaico, pannelli solari, pannello solare, ?solare, impianto fotovoltaico, pannelli fotovoltaici
  lt: saulės energija, saulės elektrinė, saulės baterijos, saulės panelės
  lv: saules enerģija, saules paneļi, fotoelementi, saules baterijas, saules elektrība
  mt: enerġija solari, pannelli solari, fotovoltajku, pannelli fotovoltajċi, PV panels, panel solari
  nl: zonne-energie, zonnepanelen, zonnestroom, pv, fotovoltaïsch, solar
  pl: energia słoneczna, fotowoltaika, panele słoneczne, PV, panele fotowoltaiczne, solary, instalacja fotowoltaiczna
  pt: energia solar, fotovoltaica, painéis solares, painel solar, painéis fotovoltaicos, placas solares, painel fotovoltaico
  ro: energie solară, fotovoltaice, panouri solare, panou solar, panouri fotovoltaice, sistem fotovoltaic
  sk: slnečná energia, fotovoltika, solárne panely, fotovoltické panely, soláry, slnečné panely, FVE
  sl: sončna energija, fotovoltaika, sončni paneli, sončna elektrarna, solarna energija, solarni paneli, fotovoltaični
  sv: solenergi, solceller, solpaneler, solel, solkraft, solcellsanläggning
  see: renewable energy, solar radiation, solar potential

solar potential:
  bg: соларен потенциал, соларен кадастър
  cs: solární potenciál, solární mapa
  da: solpotentiale, solkort, solatlas
  de: Solarkataster, Solarpotenzial, Dachflächenpotenzial, Solardachkataster
  el: ηλιακό δυναμικό, ηλιακός χάρτης
  en: solar potential, solar map, solar roof cadastre
  es: potencial solar, mapa solar
  et: päikeseenergia potentsiaal, päikesekaart, päikesekaardi
  fi: aurinkokartta, aurinkoenergiapotentiaali
  fr: potentiel solaire, cadastre solaire
  ga: acmhainneacht ghréine
  hr: solarni potencijal, solarna karta
  hu: napenergia-potenciál, szolárkataszter
  it: potenziale solare, catasto solare
  lt: saulės energijos potencialas
  lv: saules potenciāls, saules karte, saules karšu
  mt: potenzjal solari
  nl: zonnepotentieel, zonnekaart, zonneatlas
  pl: potencjał solarny, mapa solarna, kataster solarny
  pt: potencial solar, carta solar
  ro: potențial solar, hartă solară
  sk: solárny potenciál, solárna mapa
  sl: solarni potencial, sončni potencial
  sv: solkarta, solpotential
  see: solar power, solar radiation

solar thermal energy:
  bg: слънчеви колектори, соларен бойлер
  cs: solární kolektory, solární ohřev vody
  da: solvarme, solfanger
  de: Solarthermie, Sonnenkollektor
  el: ηλιακός θερμοσίφωνας, ηλιοθερμικά
  en: solar thermal energy, solar collector, solar water heating, solar thermal, solar heating
  es: energía solar térmica, colector solar, termosolar, placas solares térmicas
  et: päikesekollektor, päikeseküte, päikesekütte
  fi: aurinkolämpö, aurinkokeräin, aurinkolämmön, aurinkokeräimen
  fr: solaire thermique, chauffe-eau solaire, capteurs solaires, panneau solaire thermique
  ga: fuinneamh teirmeach gréine
  hr: sunčani kolektori, solarni kolektor
  hu: napkollektor, szoláris hőenergia
  it: solare termico, collettore solare, pannelli solari termici
  lt: saulės kolektoriai
  lv: saules kolektori, saules siltumenerģija
  mt: heater solari tal-ilma, solar water heater
  nl: zonneboiler, zonthermie, zonnecollector
  pl: kolektory słoneczne, energia słoneczna termiczna
  pt: solar térmico, coletor solar, painéis solares térmicos
  ro: panouri solare termice, colector solar
  sk: slnečné kolektory, solárny ohrev vody
  sl: sončni kolektorji, solarno ogrevanje
  sv: solvärme, solfångare
  see: solar power, heating, hot water

wind power:
  bg: вятърна енергия, вятърна турбина, вятърен парк, перка, ветрогенератор, вятърна централа
  cs: větrná energie, větrná elektrárna, větrník, větrný park, větrných elektráren
  da: vindenergi, vindmølle, vindkraft, havvindmøllepark, vindmøllepark
  de: Windenergie, Windkraft, Windrad, Windpark, Windkraftanlage, Windenergieanlage
  el: αιολική ενέργεια, ανεμογεννήτρια, αιολικό πάρκο, ανεμογεννήτριες, αιολικά
  en: wind power, wind energy, wind turbine, wind farm, windmill
  es: energía eólica, aerogenerador, parque eólico, molinos de viento, eólico
  et: tuuleenergia, tuulik, tuulepark, tuulegeneraator, tuulepargid, tuuleelekter, tuuleelektri
  fi: tuulivoima, tuulivoimala, tuulipuisto, tuulimylly, tuulienergia
  fr: énergie éolienne, éolienne, parc éolien
  ga: fuinneamh gaoithe, tuirbín gaoithe, feirm ghaoithe, tuirbíní gaoithe, feirmeacha gaoithe, muileann gaoithe
  hr: energija vjetra, vjetroelektrana, vjetroturbina, vjetrenjače, vjetropark
  hu: szélenergia, szélerőmű, szélturbina, szélkerék, szélerőművek, szélkerekek, szélenergiák
  it: energia eolica, eolico, pala eolica, parco eolico, turbine eoliche, energia del vento
  lt: vėjo energija, vėjo elektrinė, vėjo jėgainė, vėjo malūnai, vėjo parkas
  lv: vēja enerģija, vēja turbīna, vēja parks, vēja ģeneratori, vēja elektrostacijas, vējdzirnavas
  mt: enerġija mir-riħ, turbina tar-riħ, wind farm
  nl: windenergie, windmolen, windturbine, windpark, windmolens, windturbines, ?windkracht
  pl: energia wiatrowa, elektrownia wiatrowa, farma wiatrowa, wiatrak, turbina wiatrowa
  pt: energia eólica, aerogerador, parque eólico, eólica, torre eólica
  ro: energie eoliană, turbină eoliană, parc eolian, turbine eoliene, eoliene, eolian, centrală eoliană
  sk: veterná energia, veterná elektráreň, veterník, veterný park, veterná turbína
  sl: vetrna energija, vetrna elektrarna, vetrnica, vetrna turbina
  sv: vindkraft, vindenergi, vindkraftverk, vindkraftspark, vindsnurra, vindkraftpark
  see: renewable energy, wind

hydropower:
  bg: водноелектрическа централа, ВЕЦ, водна енергия, хидроенергия, хидроцентрала
  cs: vodní energie, vodní elektrárna, malá vodní elektrárna, vodních elektráren
  da: vandkraft, vandkraftværk
  de: Wasserkraft, Wasserkraftwerk, Pumpspeicherkraftwerk
  el: υδροηλεκτρική ενέργεια, υδροηλεκτρικός σταθμός, υδροηλεκτρικά
  en: hydropower, hydroelectric power, pumped storage, hydro power, hydroelectricity, hydro
  es: energía hidroeléctrica, central hidroeléctrica, hidroeléctrica, ?hidráulica, central hidráulica
  et: hüdroenergia, hüdroelektrijaam
  fi: vesivoima, vesivoimalaitos, vesivoimala, vesivoimalaitoksen
  fr: hydroélectricité, énergie hydraulique, centrale hydroélectrique, barrage hydroélectrique, hydroélectrique
  ga: hidreachumhacht, hidrileictreachas, hidrileictreachais
  hr: hidroenergija, hidroelektrana, mala hidroelektrana
  hu: vízenergia, vízerőmű, vízenergiák, vízerőművek
  it: energia idroelettrica, centrale idroelettrica, idroelettrico, diga idroelettrica
  lt: hidroenergija, hidroelektrinė
  lv: hidroenerģija, hidroelektrostacija, HES
  mt: enerġija idroelettrika
  nl: waterkracht, waterkrachtcentrale
  pl: energia wodna, elektrownia wodna, hydroenergetyka, MEW
  pt: energia hídrica, energia hidroelétrica, central hidroelétrica, hidroelétrica, hidrelétrica, centrais hidroelétricas
  ro: hidroenergie, hidrocentrală, Hidroelectrica
  sk: vodná energia, vodná elektráreň, malá vodná elektráreň
  sl: vodna energija, hidroelektrarna, mala hidroelektrarna
  sv: vattenkraft, vattenkraftverk, vattenkraftstation, kraftverksdamm
  see: renewable energy, reservoir

geothermal energy:
  bg: геотермална енергия, геотермален
  cs: geotermální energie, tepelné vrty, geotermál
  da: geotermi, jordvarme
  de: Geothermie, Erdwärme, Erdwärmesonde
  el: γεωθερμία, γεωθερμική ενέργεια
  en: geothermal energy, ground source heat, geothermal
  es: energía geotérmica, geotermia, geotérmico
  et: geotermaalenergia, maasoojus
  fi: geoterminen energia, maalämpö, maalämpöpumppu, lämpökaivo, maalämmön
  fr: géothermie, énergie géothermique
  ga: fuinneamh geoiteirmeach
  hr: geotermalna energija
  hu: geotermikus energia, geotermia, geotermiák
  it: geotermia, energia geotermica
  lt: geoterminė energija
  lv: ģeotermālā enerģija
  mt: enerġija ġeotermali
  nl: geothermie, aardwarmte, bodemenergie
  pl: energia geotermalna, geotermia, źródła geotermalne, źródeł geotermalnych
  pt: energia geotérmica, geotermia
  ro: energie geotermală, geotermal
  sk: geotermálna energia, geotermál
  sl: geotermalna energija
  sv: geotermisk energi, bergvärme, geotermi
  see: renewable energy, heat pump

bioenergy:
  bg: биоенергия, биогаз, пелети, биогаз инсталация
  cs: bioenergie, bioplyn, pelety, bioplynka, bioplynová stanice, peletky
  da: bioenergi, biogas, træpiller
  de: Bioenergie, Biogas, Biogasanlage, Holzpellets
  el: βιοενέργεια, βιοαέριο, πέλετ, πέλλετ, βιομεθάνιο
  en: bioenergy, biogas, biomethane, wood pellets, biogas plant, anaerobic digestion
  es: bioenergía, biogás, biometano, pellets, planta de biogás, digestión anaerobia
  et: bioenergia, biogaas, pelletid, pellet, biometaan, biogaasi
  fi: bioenergia, biokaasu, puupelletti
  fr: bioénergie, biogaz, biométhane, méthanisation, méthaniseur, usine de méthanisation
  ga: bithfhuinneamh, bithghás
  hr: bioenergija, bioplin, peleti, bioplinsko postrojenje
  hu: bioenergia, biogáz, pellet, bioenergiák, pelletek
  it: bioenergia, biogas, biometano, pellet, impianto a biogas, centrale a biomasse
  lt: bioenergija, biodujos, medžio granulės, granulės, pelečių, biokuras
  lv: bioenerģija, biogāze, kokskaidu granulas, granulas, briketes, šķeldas katls, brikešu
  mt: bijoenerġija, bijogass
  nl: bio-energie, biogas, groen gas, houtpellets
  pl: bioenergia, biogaz, biometan, pellet, biogazownia, pelet
  pt: bioenergia, biogás, biometano, péletes, pellets, biodigestor
  ro: bioenergie, biogaz, peleți, stație de biogaz, biometan
  sk: bioenergia, bioplyn, pelety, bioplynová stanica, peletky, bioenergií
  sl: bioenergija, bioplin, peleti, bioplinarna
  sv: bioenergi, biogas, träpellets
  see: renewable energy, biomass, biofuel

nuclear energy:
  bg: ядрена енергия, атомна електроцентрала, АЕЦ, атомна енергия, Козлодуй, ядрен реактор
  cs: jaderná energie, jaderná elektrárna, atomová elektrárna, jaderný reaktor, Temelín, Dukovany, jaderných elektráren
  da: atomkraft, kernekraft, atomenergi, kernekraftværk, atomkraftværk, atomreaktor
  de: Kernenergie, Atomkraft, Kernkraftwerk, Atomkraftwerk, AKW, Atomenergie, Atomstrom
  el: πυρηνική ενέργεια, πυρηνικός σταθμός, πυρηνικά, πυρηνικό εργοστάσιο, πυρηνικός αντιδραστήρας
  en: nuclear energy, nuclear power, nuclear power plant, nuclear, nuclear reactor, atomic energy
  es: energía nuclear, central nuclear, nuclear, centrales nucleares, reactor nuclear, nucleares
  et: tuumaenergia, tuumajaam, tuumaelektrijaam, tuumareaktor
  fi: ydinvoima, ydinenergia, ydinvoimala, atomivoima, ydinreaktori, ydinvoimalaitos, atomivoimala
  fr: énergie nucléaire, centrale nucléaire, nucléaire, réacteur nucléaire, atome
  ga: fuinneamh núicléach, cumhacht núicléach, stáisiún núicléach
  hr: nuklearna energija, nuklearna elektrana, nuklearka, atomska energija, Krško, reaktor
  hu: atomenergia, nukleáris energia, atomerőmű, atomreaktor, Paks, atomerőművek, atomenergiák
  it: energia nucleare, centrale nucleare, nucleare, centrali nucleari, reattore nucleare, nucleari
  lt: branduolinė energija, atominė elektrinė, branduolinė energetika, atominė energija, atominis reaktorius, Ignalinos AE
  lv: kodolenerģija, atomelektrostacija, AES, atomenerģija, kodolreaktors
  mt: enerġija nukleari, impjant nukleari
  nl: kernenergie, kerncentrale, atoomenergie, kernreactor, nucleair, kerncentrales
  pl: energia jądrowa, elektrownia jądrowa, energia atomowa, ?atom, elektrownia atomowa, reaktor, SMR
  pt: energia nuclear, central nuclear, nuclear, centrais nucleares, reator nuclear
  ro: energie nucleară, centrală nucleară, centrală atomică, Cernavodă, nuclear, reactor nuclear
  sk: jadrová energia, jadrová elektráreň, atómová elektráreň, reaktor, Mochovce
  sl: jedrska energija, jedrska elektrarna, nuklearka, atomska energija, NEK, reaktor
  sv: kärnkraft, kärnenergi, kärnkraftverk, atomkraft, kärnreaktor, nukleär, atomenergi
  see: power plant, radioactive waste, radiation

radioactive waste:
  bg: радиоактивни отпадъци
  cs: radioaktivní odpad, jaderný odpad, hlubinné úložiště
  da: radioaktivt affald, atomaffald
  de: radioaktiver Abfall, Atommüll, Endlager, Castor, Atommülllager
  el: ραδιενεργά απόβλητα, πυρηνικά απόβλητα
  en: radioactive waste, nuclear waste, final repository
  es: residuos radiactivos, residuos nucleares
  et: radioaktiivsed jäätmed, tuumajäätmed
  fi: ydinjäte, radioaktiivinen jäte, loppusijoitus, loppusijoituksen
  fr: déchets radioactifs, déchets nucléaires
  ga: dramhaíl radaighníomhach
  hr: radioaktivni otpad
  hu: radioaktív hulladék, atomhulladék
  it: rifiuti radioattivi, scorie nucleari, deposito nazionale scorie, scorie radioattive
  lt: radioaktyviosios atliekos, branduolinės atliekos
  lv: radioaktīvie atkritumi
  mt: skart radjuattiv
  nl: radioactief afval, kernafval, atoomafval
  pl: odpady radioaktywne, odpady promieniotwórcze
  pt: resíduos radioativos, lixo nuclear, resíduos nucleares
  ro: deșeuri radioactive
  sk: rádioaktívny odpad, jadrový odpad
  sl: radioaktivni odpadki
  sv: radioaktivt avfall, kärnavfall, slutförvar, kärnbränsle, atomsopor
  see: nuclear energy, hazardous waste

natural gas:
  bg: природен газ, газоснабдяване, газ, газификация, газификация на дома
  cs: zemní plyn, plynárenství, plyn, plynový
  da: naturgas, gasforsyning, gas, gasselskab, LNG
  de: Erdgas, Gas, Gasversorgung, LNG, Gasanbieter, Gaslieferung
  el: φυσικό αέριο, αέριο, LNG
  en: natural gas, gas supply, LNG, ?gas, methane gas
  es: gas natural, GNL, suministro de gas, ?gas, gas ciudad
  et: maagaas, gaasivarustus, gaas, gaasiühendus, LNG, maagaasi, gaasi
  fi: maakaasu, kaasuverkko, kaasu, LNG
  fr: gaz naturel, GNL, ?gaz, gaz de ville
  ga: gás nádúrtha, gás, gáis
  hr: prirodni plin, zemni plin, plin
  hu: földgáz, gázellátás, gázszolgáltató, LNG, gáz
  it: gas naturale, ?metano, GNL, ?gas, gas metano
  lt: gamtinės dujos, dujos, SGD
  lv: dabasgāze, gāzes apgāde, gāze, LNG
  mt: gass naturali, gass, LNG
  nl: aardgas, gasvoorziening, gas, gasleverancier, LNG
  pl: gaz ziemny, gaz
  pt: gás natural, GNL, ?gás, gás canalizado
  ro: gaze naturale, gaz metan, ?gaz
  sk: zemný plyn, plyn
  sl: zemeljski plin, plin
  sv: naturgas, gasförsörjning, gas, gasleverantör, LNG
  see: energy, gas network, gas consumption

gas network:
  bg: газопреносна мрежа, газопровод
  cs: plynovod, plynárenská síť, zásobník plynu
  da: gasnet, gasledning
  de: Gasnetz, Gasleitung, Gasspeicher
  el: δίκτυο φυσικού αερίου, αγωγός αερίου, αγωγός φυσικού αερίου, ΔΕΣΦΑ
  en: gas network, gas pipeline, gas storage
  es: red de gas, gasoducto, almacenamiento de gas
  et: gaasivõrk, gaasitoru, gaasihoidla, gaasivõrgu
  fi: kaasuputki, kaasunsiirto, kaasunsiirron
  fr: réseau de gaz, gazoduc, stockage de gaz
  ga: líonra gáis, píblíne gáis
  hr: plinovod, plinska mreža, skladište plina, LNG terminal
  hu: gázhálózat, gázvezeték, gáztároló, gázhálózatok
  it: rete gas, gasdotto, stoccaggio gas
  lt: dujotiekis, dujų tinklas, dujų saugykla
  lv: gāzesvads, gāzes krātuve
  mt: netwerk tal-gass, pipeline tal-gass
  nl: gasnet, gasleiding, gasopslag, gasnetwerk, gasaansluiting
  pl: sieć gazowa, gazociąg, magazyn gazu, gazownia, ?rurociąg
  pt: rede de gás, gasoduto
  ro: rețea de gaze, conductă de gaz, racordare gaze
  sk: plynovod, plynárenská sieť, zásobník plynu
  sl: plinovod, plinovodno omrežje, plinsko omrežje
  sv: gasnät, gasledning, gaslager
  see: natural gas, electricity grid

gas consumption:
  bg: потребление на газ, газомер
  cs: spotřeba plynu, plynoměr
  da: gasforbrug
  de: Gasverbrauch, Gaszähler
  el: κατανάλωση φυσικού αερίου
  en: gas consumption, gas demand, gas meter
  es: consumo de gas, contador de gas
  et: gaasitarbimine, gaasitarbimise
  fi: kaasunkulutus, kaasunkulutuksen, kaasumittari
  fr: consommation de gaz, compteur de gaz
  ga: tomhaltas gáis
  hr: potrošnja plina, plinsko brojilo, plinomjer
  hu: gázfogyasztás, gázóra, gázórák
  it: consumo di gas, consumi gas, contatore gas
  lt: dujų suvartojimas, dujų vartojimas
  lv: gāzes patēriņš
  mt: konsum tal-gass
  nl: gasverbruik, gasmeter
  pl: zużycie gazu, gazomierz, licznik gazu
  pt: consumo de gás, contador de gás
  ro: consum de gaze, contor de gaz
  sk: spotreba plynu, plynomer
  sl: poraba plina, plinomer, števec plina
  sv: gasförbrukning, gasanvändning
  see: natural gas, energy consumption

oil:
  bg: нефт, петрол, нафта, суров петрол
  cs: ropa, ropné produkty, nafta, ropovod
  da: olie, råolie, fyringsolie, oliepris, olietank
  de: Erdöl, Heizöl, Mineralöl, Rohöl, Öltank, Ölpreis, Ölheizöl
  el: πετρέλαιο, αργό πετρέλαιο, πετρέλαιο θέρμανσης, πετρελαϊκά προϊόντα, πετρελαιοειδή, διυλιστήριο
  en: crude oil, petroleum, heating oil, ?oil, petroleum products
  es: petróleo, ?crudo, gasóleo de calefacción, petrolero, petrolífero, gasóleo
  et: nafta, toornafta, kütteõli, bensiin ja diisel
  fi: raakaöljy, polttoöljy, ?öljy, öljyn hinta, lämmitysöljy, öljysäiliö
  fr: pétrole, fioul, produits pétroliers, pétrolier, fuel, mazout, carburant fossile
  ga: amhola, peitriliam, ola téimh, ola, íle
  hr: nafta, sirova nafta, lož ulje
  hu: kőolaj, nyersolaj, fűtőolaj, olajár, háztartási tüzelőolaj, ?olaj
  it: petrolio, greggio, gasolio da riscaldamento, petrolifero, oli minerali
  lt: nafta, naftos produktai, dyzelinas, mazutas
  lv: nafta, jēlnafta, naftas produkti, dīzeļdegviela, mazuts
  mt: żejt mhux raffinat, petroljum, żejt, diżil
  nl: aardolie, ruwe olie, stookolie, petroleum, huisbrandolie, mazout, ?olie
  pl: ropa naftowa, olej opałowy, ropa, ropa i gaz, nafta
  pt: petróleo, crude, gasóleo de aquecimento, petrolífero, gasóleo
  ro: petrol, țiței, păcură, petrolier, țiței brut, motorină de încălzire
  sk: ropa, ropné produkty, nafta, ropovod
  sl: nafta, kurilno olje, surova nafta
  sv: råolja, eldningsolja, petroleum, ?olja, oljepris, bergolja
  see: energy, fossil fuels

fossil fuels:
  bg: изкопаеми горива, въглища, въглищен, мина за въглища, въглищни
  cs: fosilní paliva, uhlí, uhlí hnědé, uhelný
  da: fossile brændsler, kul, brændsel, fossil, brunkul
  de: fossile Brennstoffe, Kohle, Braunkohle, Steinkohle
  el: ορυκτά καύσιμα, άνθρακας, λιγνίτης, κάρβουνο
  en: fossil fuels, coal, lignite
  es: combustibles fósiles, carbón
  et: fossiilkütused, kivisüsi, põlevkivi, turvas, süsi
  fi: fossiiliset polttoaineet, kivihiili, turve
  fr: combustibles fossiles, énergies fossiles, charbon
  ga: breoslaí iontaise, gual, móin
  hr: fosilna goriva, ugljen, rudnik ugljena
  hu: fosszilis tüzelőanyag, szén, lignit
  it: combustibili fossili, carbone, energie fossili, fonti fossili
  lt: iškastinis kuras, akmens anglis, anglis, durpės
  lv: fosilais kurināmais, ogles, kūdra, akmeņogles
  mt: fjuwils fossili, faħam
  nl: fossiele brandstoffen, steenkool, kolen, ?fossiel, ?brandstoffen, bruinkool
  pl: paliwa kopalne, węgiel, węgla, węgiel kamienny, węgiel brunatny, ekogroszek
  pt: combustíveis fósseis, carvão
  ro: combustibili fosili, cărbune
  sk: fosílne palivá, uhlie, uhoľný
  sl: fosilna goriva, premog, premogovnik
  sv: fossila bränslen, stenkol, brunkol, ?kol
  see: energy, oil, natural gas

hydrogen:
  bg: водород, зелен водород, водороден, водородни
  cs: vodík, zelený vodík, vodíkový
  da: brint, grøn brint, Power-to-X
  de: Wasserstoff, grüner Wasserstoff, Elektrolyse
  el: υδρογόνο, πράσινο υδρογόνο, ηλεκτρόλυση
  en: hydrogen, green hydrogen, electrolysis
  es: hidrógeno, hidrógeno verde
  et: vesinik, roheline vesinik
  fi: vety, vihreä vety, vedyn
  fr: hydrogène, hydrogène vert, H2
  ga: hidrigin, hidrigin ghlas
  hr: vodik, zeleni vodik, vodikov
  hu: hidrogén, zöld hidrogén
  it: idrogeno, idrogeno verde
  lt: vandenilis, žaliasis vandenilis, elektrolizė
  lv: ūdeņradis, zaļais ūdeņradis
  mt: idroġenu
  nl: waterstof, groene waterstof, elektrolyse
  pl: wodór, zielony wodór
  pt: hidrogénio, hidrogénio verde
  ro: hidrogen, hidrogen verde
  sk: vodík, zelený vodík, vodíkový
  sl: vodik, zeleni vodik
  sv: vätgas, väte, grön vätgas
  see: energy, energy storage

electricity grid:
  bg: електропреносна мрежа, електроразпределение, електрическа мрежа, ЕСО, електропренос
  cs: elektrická síť, přenosová soustava, distribuční soustava, elektrická soustava, ČEPS, rozvodná síť
  da: elnet, transmissionsnet, højspænding, netselskab, elnettet, distributionsnet, Energinet
  de: Stromnetz, Übertragungsnetz, Verteilnetz, Netzbetreiber, Netzausbau, ?Netz
  el: δίκτυο ηλεκτρικής ενέργειας, ΔΕΔΔΗΕ, ΑΔΜΗΕ, ηλεκτρικό δίκτυο, δίκτυο διανομής
  en: electricity grid, power grid, transmission grid, distribution network, national grid, grid operator
  es: Red Eléctrica, red de distribución eléctrica, red de transporte eléctrico, red de luz
  et: elektrivõrk, põhivõrk, jaotusvõrk, Elering, Elektrilevi, elektrivõrgud, põhivõrgu
  fi: sähköverkko, kantaverkko, jakeluverkko, verkkoyhtiö, sähköverkkoyhtiö, Fingrid
  fr: réseau électrique, réseau de transport d'électricité, réseau de distribution, Enedis, RTE
  ga: eangach leictreachais, greille leictreachais, EirGrid, ESB
  hr: elektroenergetska mreža, prijenosna mreža, distribucijska mreža, električna mreža, HOPS, HEP ODS
  hu: villamosenergia-hálózat, átviteli hálózat, elosztóhálózat, áramhálózat, villamos hálózat, áramszolgáltató hálózat, villamosenergia-hálózatok
  it: rete elettrica, rete di trasmissione, rete di distribuzione, Terna, rete nazionale elettrica
  lt: elektros tinklai, perdavimo tinklas, skirstomieji tinklai, Litgrid
  lv: elektrotīkls, pārvades tīkls, sadales tīkls, AST
  mt: grilja tal-elettriku, netwerk tal-elettriku, Enemalta netwerk
  nl: elektriciteitsnet, stroomnet, netbeheerder, hoogspanningsnet, elektriciteitsnetwerk, netwerkbedrijf, distributienet
  pl: sieć elektroenergetyczna, sieć przesyłowa, sieć dystrybucyjna, sieć energetyczna, operator sieci energetycznej, sieć elektryczna
  pt: rede elétrica, rede de transporte de eletricidade, rede de distribuição, REN
  ro: rețea electrică, sistem energetic, distribuție energie electrică, Transelectrica, rețeaua electrică
  sk: elektrická sieť, prenosová sústava, distribučná sústava, SEPS, elektrizačná sústava
  sl: električno omrežje, elektroenergetsko omrežje, prenosno omrežje, omrežje elektrike, ELES, distribucijsko omrežje
  sv: elnät, stamnät, transmissionsnät, nätägare, elnätsbolag, elnätsföretag
  see: electricity, smart grid, power line

grid congestion:
  bg: претоварване на мрежата, присъединяване към мрежата
  cs: připojení k síti, volná kapacita sítě
  da: nettilslutning, netkapacitet, flaskehals i elnettet
  de: Netzengpass, Redispatch, Netzanschluss, Netzkapazität
  el: συμφόρηση δικτύου, σύνδεση στο δίκτυο, όροι σύνδεσης
  en: grid congestion, grid capacity, grid connection
  es: congestión de red, capacidad de acceso, conexión a la red
  et: võrguga liitumine, liitumisvõimsus, liitumistasu
  fi: verkkoliityntä, siirtokapasiteetti
  fr: congestion du réseau, raccordement au réseau, capacité d'accueil
  ga: nascadh eangaí, plódú eangaí
  hr: priključenje na mrežu, zagušenje mreže
  hu: hálózati csatlakozás, hálózati kapacitás
  it: congestione di rete, connessione alla rete, capacità di rete
  lt: tinklo pralaidumas, prijungimas prie tinklo
  lv: pieslēgums elektrotīklam, tīkla jauda
  mt: konġestjoni tal-grilja, konnessjoni mal-grilja
  nl: netcongestie, netaansluiting, netcapaciteit, vol stroomnet
  pl: przyłączenie do sieci, moce przyłączeniowe
  pt: ligação à rede, capacidade de receção, congestionamento da rede
  ro: racordare la rețea, capacitate de rețea, aviz tehnic de racordare, ATR
  sk: pripojenie do siete, kapacita siete
  sl: priključitev na omrežje, zmogljivost omrežja
  sv: nätanslutning, nätkapacitet, kapacitetsbrist
  see: electricity grid, smart grid

smart grid:
  bg: интелигентна мрежа
  cs: chytrá síť, inteligentní síť, smart grid
  da: smart grid, intelligent elnet, fleksibilitet i elnettet
  de: Smart Grid, intelligentes Stromnetz, Lastmanagement, virtuelles Kraftwerk
  el: έξυπνο δίκτυο ηλεκτρικής ενέργειας, ευφυές δίκτυο
  en: smart grid, demand response, virtual power plant, flexibility market
  es: red inteligente, respuesta de la demanda, smart grid
  et: tarkvõrk, nutivõrk, tarbimise juhtimine, tarkvõrgu, nutivõrgu
  fi: älyverkko, kysyntäjousto, virtuaalivoimala
  fr: réseau intelligent, smart grid, effacement électrique, flexibilité électrique
  ga: eangach chliste
  hr: pametna mreža, napredne mreže
  hu: okoshálózat, okos hálózat, keresletoldali válasz, okoshálózatok
  it: smart grid, rete intelligente, demand response
  lt: išmanusis tinklas, išmanieji tinklai
  lv: viedais tīkls, viedtīkls, pieprasījuma reakcija
  mt: grilja intelliġenti
  nl: slim energienet, slim elektriciteitsnet, smart grid, vraagsturing
  pl: inteligentna sieć, smart grid, wirtualna elektrownia
  pt: rede inteligente, smart grid, resposta da procura
  ro: rețea inteligentă, smart grid
  sk: inteligentná sieť, smart grid
  sl: pametno omrežje, pametna omrežja, prilagajanje odjema
  sv: smart elnät, smarta elnät, efterfrågeflexibilitet
  see: electricity grid, smart meter, energy management

power line:
  bg: електропровод, подстанция, трансформатор, високо напрежение
  cs: vedení vysokého napětí, trafostanice, rozvodna, elektrické vedení, transformátor, rozvoden
  da: højspændingsledning, transformerstation, højspændingsmast, elledning, elmaster, højspændingskabel
  de: Hochspannungsleitung, Umspannwerk, Stromleitung, Stromtrasse, Strommast, Freileitung, Hochspannung
  el: γραμμή υψηλής τάσης, υποσταθμός, μετασχηματιστής, πυλώνες ΔΕΗ
  en: power line, substation, transformer station, high voltage, overhead line, pylon, power cable
  es: línea eléctrica, subestación, transformador, alta tensión, torre eléctrica, línea de alta tensión, cables de alta tensión
  et: elektriliin, alajaam, kõrgepingeliin, kõrgepinge
  fi: voimajohto, sähköasema, muuntamo, sähkölinja, suurjännitelinja, sähkötolppa, voimajohdon
  fr: ligne électrique, ligne à haute tension, poste électrique, transformateur, pylône électrique
  ga: líne chumhachta, fostáisiún, fostáisiúin
  hr: dalekovod, trafostanica, transformator, visoki napon
  hu: távvezeték, alállomás, transzformátorállomás, villanyoszlop, nagyfeszültség, villanyvezeték
  it: elettrodotto, cabina elettrica, sottostazione, linea elettrica, traliccio, alta tensione
  lt: elektros linija, transformatorinė, pastotė, transformatorius, aukšta įtampa, pastočių
  lv: elektrolīnija, apakšstacija, transformators, augstsprieguma līnija
  mt: linja tal-elettriku, sottostazzjon
  nl: hoogspanningsleiding, transformatorstation, hoogspanningsstation, hoogspanningsmast, hoogspanning, stroomkabel
  pl: linia energetyczna, stacja transformatorowa, linia wysokiego napięcia, transformator, słup energetyczny
  pt: linha elétrica, subestação, posto de transformação, alta tensão, poste elétrico, linhas de alta tensão, subestações
  ro: linie electrică, stație de transformare, înaltă tensiune, stâlp electric, stâlpi de curent
  sk: elektrické vedenie, trafostanica, rozvodňa, transformátor, vysoké napätie
  sl: daljnovod, transformatorska postaja, razdelilna transformatorska postaja, transformator, električni vod
  sv: kraftledning, transformatorstation, ställverk, högspänningsledning, elledning, elstolpe
  see: electricity grid

power outage:
  bg: прекъсване на тока, авария в електрозахранването, спиране на тока, няма ток
  cs: výpadek proudu, odstávka elektřiny, výpadek elektřiny, blackout, nejde proud, odstávky
  da: strømafbrydelse, strømsvigt, ingen strøm, strømmen er gået, blackout
  de: Stromausfall, Blackout, Versorgungsunterbrechung, kein Strom
  el: διακοπή ρεύματος, διακοπή ηλεκτροδότησης, μπλακάουτ, κόπηκε το ρεύμα, blackout
  en: power outage, power cut, blackout, planned interruption, electricity outage, power failure
  es: corte de luz, apagón, corte de suministro, avería eléctrica
  et: elektrikatkestus, elektrikatkestused, voolukatkestus, elekter on ära, voolukatkestused
  fi: sähkökatko, sähkökatkos, sähköt poikki, sähkökatkot, sähkökatkoksen
  fr: panne de courant, coupure d'électricité, coupure de courant, panne d'électricité, coupure électrique, délestage
  ga: gearradh cumhachta, briseadh soláthair leictreachais, gearradh leictreachais
  hr: nestanak struje, prekid opskrbe električnom energijom, nema struje, nestanci struje, isključenje struje, bez struje
  hu: áramszünet, áramkimaradás, nincs áram, áramszünetek, blackout
  it: interruzione di corrente, blackout, black out, mancanza di corrente, interruzione luce, guasto elettrico
  lt: elektros tiekimo sutrikimas, elektros atjungimas, elektros dingimas, elektros gedimas
  lv: elektroapgādes pārtraukums, strāvas padeves pārtraukums, elektrības atslēgums, elektrības pārrāvums
  mt: qtugħ tad-dawl, qtugħ tal-elettriku, marret id-dawl, power cut
  nl: stroomstoring, stroomonderbreking, stroompanne, stroomuitval, blackout, geen stroom
  pl: awaria prądu, przerwa w dostawie prądu, brak prądu, wyłączenia prądu, planowane wyłączenia, blackout
  pt: corte de energia, apagão, falha de energia, falta de luz, corte de luz, falha de luz, apagões
  ro: pană de curent, întrerupere curent, întreruperi curent, pene de curent, lipsă curent, curent oprit, avarie curent
  sk: výpadok prúdu, odstávka elektriny, výpadok elektriny, blackout, nejde prúd
  sl: izpad električne energije, izpad elektrike, ni elektrike, mrk, izklop elektrike, redukcija
  sv: strömavbrott, elavbrott, strömlöst, blackout
  see: electricity grid, critical infrastructure

energy storage:
  bg: съхранение на енергия, батерии за съхранение
  cs: ukládání energie, bateriové úložiště, akumulace energie, baterie k fotovoltaice
  da: energilagring, batterilager, husbatteri, lagre energi, batterianlæg
  de: Energiespeicher, Batteriespeicher, Stromspeicher, Heimspeicher, Speicherkraftwerk
  el: αποθήκευση ενέργειας, μπαταρίες αποθήκευσης, συστήματα αποθήκευσης ενέργειας
  en: energy storage, battery storage, home battery, store energy, storage battery
  es: almacenamiento de energía, baterías domésticas, almacenamiento energético, baterías solares
  et: energiasalvesti, energia salvestamine, akupank, akupanga
  fi: energiavarasto, energian varastointi, akkuvarasto, sähkövarasto
  fr: stockage d'énergie, stockage par batterie, stocker l'énergie, stockage électricité
  ga: stóráil fuinnimh
  hr: skladištenje energije, baterijski spremnik
  hu: energiatárolás, energiatároló, otthoni akkumulátor, tárolókapacitás energia
  it: accumulo di energia, stoccaggio di energia, sistema di accumulo, accumulo fotovoltaico
  lt: energijos kaupimas, energijos kaupikliai, baterijos namams
  lv: enerģijas uzkrāšana, enerģijas uzglabāšana
  mt: ħżin tal-enerġija
  nl: energieopslag, thuisbatterij, batterijopslag, accuopslag, stroomopslag
  pl: magazynowanie energii, magazyn energii, magazyn prądu, bank energii
  pt: armazenamento de energia, baterias domésticas, baterias solares
  ro: stocarea energiei, stocare de energie, baterii pentru panouri
  sk: ukladanie energie, uskladňovanie energie, batériové úložisko
  sl: shranjevanje energije, hranilnik energije
  sv: energilagring, energilager, batterilager, batterilagring, hembatteri, lagra energi
  see: battery, renewable energy, electricity grid

battery:
  bg: батерия, акумулатор
  cs: baterie, akumulátor, baterky, aku
  da: batteri, batterier, akkumulator, lithiumbatteri, genopladeligt batteri
  de: Batterie, Akku, Lithium-Ionen-Akku, Akkus
  el: μπαταρία, συσσωρευτής, μπαταρίες
  en: battery, batteries, accumulator, lithium-ion, rechargeable battery, car batteries
  es: batería, ?pila, pilas, baterías de litio, acumulador
  et: aku, patarei, akupatarei
  fi: akku, paristo, patteri, litiumakku
  fr: batterie, accumulateur, ?pile, pile électrique, accu
  ga: cadhnra, ceallraí, cadhnraí, ceallra
  hr: baterija, akumulator
  hu: akkumulátor, szárazelem, ?elem, akku, lítium akkumulátor
  it: batteria, ?pila, accumulatore, batterie, ?pile, batteria al litio
  lt: baterija, akumuliatorius
  lv: baterija, akumulators
  mt: batterija, batteriji
  nl: batterij, accu, accu's, lithiumbatterij
  pl: bateria, akumulator, ?ogniwo
  pt: bateria, pilha, acumulador, bateria de lítio
  ro: baterie, acumulator, baterie litiu
  sk: batéria, akumulátor, baterka, aku, batérií, bateriek
  sl: baterija, akumulator, akumulatorji
  sv: batteri, batterier, ackumulator, litiumbatteri, litiumjonbatteri
  see: energy storage, electronic waste

smart meter:
  bg: интелигентен електромер, електромер
  cs: chytrý elektroměr, elektroměr, inteligentní měření
  da: elmåler, fjernaflæst måler, smart måler, måleraflæsning, målerstand, strømmåler
  de: Smart Meter, intelligenter Stromzähler, Stromzähler, Messstellenbetrieb, Zählerstand, digitaler Stromzähler, ?Zähler
  el: έξυπνος μετρητής, μετρητής ρεύματος, ρολόι ρεύματος
  en: smart meter, electricity meter, metering data, meter reading
  es: contador inteligente, contador de luz, contador eléctrico, contador digital
  et: kaugloetav arvesti, elektriarvesti, nutiarvesti, elektrinäit, elektrimõõtja, arvesti, elektrinäidi
  fi: älymittari, sähkömittari, etäluettava mittari, mittarilukema, sähkömittarin lukema
  fr: compteur communicant, Linky, compteur électrique, compteur intelligent, compteur d'électricité, Gazpar
  ga: méadar cliste, méadar leictreachais
  hr: pametno brojilo, brojilo struje, brojilo, električno brojilo
  hu: okosmérő, villanyóra, okos fogyasztásmérő, villanymérő, óraállás, mérőóra, mérőállás
  it: contatore intelligente, contatore elettrico, smart meter, contatore luce, contatore digitale
  lt: išmanusis skaitiklis, elektros skaitiklis, elektros rodmenys, skaitiklis
  lv: viedais skaitītājs, elektrības skaitītājs, elektrības rādījumi, skaitītāja rādījumi, viedie skaitītāji
  mt: smart meter, miter tad-dawl, smart meters, qari tal-miter
  nl: slimme meter, elektriciteitsmeter, meterstand, digitale meter, stroommeter
  pl: licznik energii, inteligentny licznik, licznik prądu, ?licznik
  pt: contador inteligente, contador de eletricidade, contador da luz
  ro: contor inteligent, contor electric, contor de curent, contoare inteligente, citire contor
  sk: inteligentný merač, elektromer, inteligentný merací systém
  sl: pametni števec, števec električne energije, števec elektrike, števec, električni števec, števca
  sv: smart elmätare, elmätare, mätarställning, mätaravläsning
  see: electricity consumption, energy management

energy efficiency:
  bg: енергийна ефективност, енергоспестяване, пестене на енергия, пестене на ток, енергоспестяващ
  cs: energetická účinnost, úspory energie, šetření energií, úsporný
  da: energieffektivitet, energibesparelse, spare på energien, energirigtig, energieffektiv
  de: Energieeffizienz, Energiesparen, Energieeinsparung, Energie sparen, energieeffizient
  el: ενεργειακή απόδοση, εξοικονόμηση ενέργειας, εξοικονόμηση, ενεργειακή αποδοτικότητα, εξοικονομώ ενέργεια
  en: energy efficiency, energy saving, save energy
  es: eficiencia energética, ahorro energético, ahorrar energía
  et: energiatõhusus, energiasääst, energia säästmine, energia kokkuhoid
  fi: energiatehokkuus, energiansäästö, säästää energiaa, energiatehokas, sähkön säästö, energiatehokkuuden, energiatehokkaan
  fr: efficacité énergétique, économies d'énergie, économiser l'énergie, sobriété énergétique, performance énergétique
  ga: éifeachtúlacht fuinnimh, coigilt fuinnimh, fuinneamh a shábháil, tíosach ar fhuinneamh
  hr: energetska učinkovitost, ušteda energije, štednja energije, štedjeti energiju, energetski učinkovit
  hu: energiahatékonyság, energiamegtakarítás, energiatakarékos, energiát spórolni, energiahatékony, takarékosság
  it: efficienza energetica, risparmio energetico, risparmiare energia
  lt: energijos vartojimo efektyvumas, energijos taupymas, energijos efektyvumas, taupyti energiją, energinis efektyvumas
  lv: energoefektivitāte, enerģijas taupīšana, taupīt enerģiju, elektrības taupīšana, energoefektīvs
  mt: effiċjenza fl-enerġija, iffrankar tal-enerġija, tfaddal l-enerġija, enerġija effiċjenti
  nl: energie-efficiëntie, energiebesparing, energie besparen, energiezuinig, ?zuinig
  pl: efektywność energetyczna, oszczędzanie energii, oszczędzanie prądu, oszczędność energii, energooszczędny
  pt: eficiência energética, poupança de energia, poupar energia, economia de energia
  ro: eficiență energetică, economie de energie, economisire energie, eficientizare energetică
  sk: energetická efektívnosť, úspora energie, šetrenie energiou, úsporný
  sl: energetska učinkovitost, varčevanje z energijo, varčna raba, energetsko varčen
  sv: energieffektivitet, energieffektivisering, energibesparing, spara energi, energieffektiv, energisnål, energisparande
  see: energy consumption, insulation

energy management:
  bg: енергиен мениджмънт, ISO 50001, енергиен одит
  cs: energetický management, ISO 50001, energetický audit
  da: energiledelse, energistyring, energisyn
  de: Energiemanagement, ISO 50001, Energieaudit, Energiemonitoring
  el: διαχείριση ενέργειας, ενεργειακός έλεγχος, ISO 50001, ενεργειακή διαχείριση
  en: energy management, ISO 50001, energy audit, energy monitoring
  es: gestión energética, auditoría energética, ISO 50001, gestor energético
  et: energiajuhtimine, energiaaudit, energiajuhtimise, energiaauditi
  fi: energianhallinta, energiakatselmus, energiaseuranta, energiakatselmuksen
  fr: management de l'énergie, audit énergétique, ISO 50001, gestion de l'énergie
  ga: bainistíocht fuinnimh, iniúchadh fuinnimh
  hr: gospodarenje energijom, energetski pregled, ISO 50001
  hu: energiagazdálkodás, energetikai audit, ISO 50001
  it: gestione dell'energia, diagnosi energetica, ISO 50001, energy manager, audit energetico
  lt: energijos valdymas, energijos vartojimo auditas, energetinis auditas
  lv: energopārvaldība, energoaudits, ISO 50001
  mt: ġestjoni tal-enerġija, awditu tal-enerġija
  nl: energiemanagement, energieaudit, energiemonitoring
  pl: zarządzanie energią, audyt energetyczny, ISO 50001
  pt: gestão de energia, auditoria energética, ISO 50001, gestor de energia
  ro: managementul energiei, audit energetic, ISO 50001, manager energetic
  sk: energetický manažment, energetický audit, ISO 50001
  sl: upravljanje z energijo, energetski pregled, ISO 50001
  sv: energiledning, energikartläggning, energiuppföljning
  see: energy consumption, smart meter, energy efficiency

heating:
  bg: отопление, топлоснабдяване, парно, отоплителен, радиатор, топлене, отоплителни
  cs: vytápění, topení, topit, radiátor, topný
  da: opvarmning, varme, varme op, centralvarme, radiator, varmeanlæg
  de: Heizung, Wärme, Wärmeversorgung, heizen, Heizungsanlage
  el: θέρμανση, θερμαντικά σώματα, καλοριφέρ, θερμαίνω
  en: heating, central heating, space heating, heater, radiator, radiators
  es: calefacción, ?calentar, radiadores, calefactor
  et: küte, kütmine, soojusvarustus, kütmiskulud, kütteseade, kütesüsteem, radiaator
  fi: lämmitys, lämmittää, lämmitysjärjestelmä, lämpö, lämpöpatteri, lämmityksen, lämmön
  fr: chauffage, chauffer, radiateur
  ga: téamh, téamh lárnach, teas, radaitheoirí, córas téimh, teais
  hr: grijanje, grijati, radijator, centralno grijanje
  hu: fűtés, hőellátás, fűteni, fűtésrendszer, radiátor, központi fűtés
  it: riscaldamento, termosifone, calorifero
  lt: šildymas, radiatoriai, šildyti
  lv: apkure, siltumapgāde, radiatori, sildīšana, siltumapgāžu
  mt: tisħin, heaters, heater
  nl: verwarming, warmte, centrale verwarming
  pl: ogrzewanie, ciepłownictwo, grzanie, ogrzewać, grzejnik, kaloryfer
  pt: aquecimento, radiador, aquecedor
  ro: încălzire, ?căldură, calorifer, calorifere
  sk: vykurovanie, kúrenie, kúriť, radiátor, vykurovací
  sl: ogrevanje, ogrevati, radiator, gretje, kurjava
  sv: uppvärmning, värme, element, värmesystem, uppvärma
  see: district heating, heat pump, boiler

district heating:
  bg: топлофикация, централно топлоснабдяване, топлофикационен, ТЕЦ
  cs: dálkové vytápění, centrální zásobování teplem, teplárna, CZT, teplo z teplárny, teplárenství, tepláren
  da: fjernvarme, fjernvarmeværk
  de: Fernwärme, Nahwärme, Wärmenetz, Fernwärmenetz
  el: τηλεθέρμανση
  en: district heating, heat network
  es: calefacción urbana, calefacción de distrito, red de calor, district heating, calor de distrito
  et: kaugküte, kaugkütte
  fi: kaukolämpö, kaukolämpöverkko, aluelämpö, kaukolämmön, aluelämmön
  fr: chauffage urbain, réseau de chaleur
  ga: téamh ceantair
  hr: daljinsko grijanje, toplinarstvo, toplana, toplovod, centralni toplinski sustav, vrelovod
  hu: távfűtés, távhő
  it: teleriscaldamento, rete di calore, reti di teleriscaldamento
  lt: centralizuotas šildymas, šilumos tinklai, šildymas centralizuotas
  lv: centralizētā siltumapgāde, siltumtīkli, centrālā apkure
  mt: tisħin distrettwali
  nl: stadsverwarming, warmtenet, stadswarmte, blokverwarming
  pl: ciepło systemowe, sieć ciepłownicza, ciepłownia, ogrzewanie miejskie, ciepło z sieci
  pt: aquecimento urbano, rede urbana de calor
  ro: termoficare, încălzire centralizată, căldură de la oraș, Termoenergetica, RADET
  sk: diaľkové vykurovanie, centrálne zásobovanie teplom, tepláreň, CZT, teplárne
  sl: daljinsko ogrevanje, toplarna, vročevod, toplovod
  sv: fjärrvärme, fjärrvärmenät
  see: heating, cogeneration, waste heat

heat pump:
  bg: термопомпа
  cs: tepelné čerpadlo, tepelných čerpadel
  da: varmepumpe, luft til vand-varmepumpe, luft-luft
  de: Wärmepumpe, Wärmepumpenheizung
  el: αντλία θερμότητας, αντλίες θερμότητας
  en: heat pump
  es: bomba de calor, aerotermia
  et: soojuspump, soojuspumbad, õhksoojuspump, maasoojuspump, õhksoojuspumba, maasoojuspumba
  fi: lämpöpumppu, ilmalämpöpumppu, ilmavesilämpöpumppu
  fr: pompe à chaleur, PAC chauffage, PAC air-eau
  ga: teaschaidéal, teaschaidéil
  hr: dizalica topline, toplinska pumpa
  hu: hőszivattyú, hőszivattyúk, hőszivattyús fűtés
  it: pompa di calore
  lt: šilumos siurblys, oras vanduo siurblys
  lv: siltumsūknis
  mt: pompa tas-sħana
  nl: warmtepomp
  pl: pompa ciepła
  pt: bomba de calor
  ro: pompă de căldură
  sk: tepelné čerpadlo, tepelných čerpadiel
  sl: toplotna črpalka
  sv: värmepump, luftvärmepump
  see: heating, geothermal energy

boiler:
  bg: котел, газов котел, печка на дърва, котли, пелетна камина, печка, камина
  cs: kotel, plynový kotel, kamna, kotlíková dotace, kotle, kotel na uhlí, krb
  da: kedel, gasfyr, oliefyr, brændeovn, ?fyr, pillefyr, pejs
  de: Heizkessel, Gasheizung, Ölheizung, Kaminofen, ?Ofen, Brennwertkessel, Gastherme
  el: λέβητας, καυστήρας, ξυλόσομπα, τζάκι, σόμπα, λέβητας πετρελαίου
  en: boiler, gas boiler, stove, fireplace, furnace, wood stove
  es: caldera, caldera de gas, estufa de leña, chimenea, estufa, estufa de pellets
  et: katel, gaasikatel, ahi, kamin, ahjud, boiler, pottsepp
  fi: lämmityskattila, öljylämmitys, takka, tulisija, kattila, puulämmitys, uuni
  fr: chaudière, chaudière à gaz, poêle à bois, cheminée, chaudière à granulés, poêle
  ga: coire téimh, sorn, coire, sornóg, coirí gáis, tinteán, sornóige
  hr: kotao za grijanje, plinski bojler, peć na drva, kotao, kotlovi, peć, peć na pelete
  hu: kazán, gázkazán, kandalló, kályha, cirkó, fafűtés, gázfűtés
  it: caldaia, caldaia a gas, stufa, ?camino, stufa a pellet, caldaia a condensazione, impianti termici, generatori di calore
  lt: šildymo katilas, dujinis katilas, krosnis, židinys, katilas, pečius
  lv: apkures katls, gāzes katls, krāsns, kamīns, katls
  mt: bojler, boiler, gejżer
  nl: cv-ketel, verwarmingsketel, houtkachel, open haard, gasketel, kachel, ketel
  pl: kocioł, piec gazowy, kominek, kopciuch, ?piec, kotły, kominka
  pt: caldeira, lareira, salamandra, fogão a lenha, recuperador de calor
  ro: centrală termică, cazan, sobă, centrală pe gaz, centrală pe lemne, șemineu
  sk: kotol, plynový kotol, kachle, krb, piecka, kozub, kotly
  sl: kotel, plinski kotel, peč na drva, kamin, peč, kotli, peč na pelete
  sv: värmepanna, vedeldning, kamin, panna, vedpanna, braskamin, pelletspanna
  see: heating, natural gas

hot water:
  bg: топла вода, бойлер, гореща вода
  cs: teplá voda, ohřev vody, bojler, TUV
  da: varmt vand, varmtvandsbeholder, varmtvand, brugsvand
  de: Warmwasser, Warmwasserbereitung, Boiler, Durchlauferhitzer
  el: ζεστό νερό, θερμοσίφωνας
  en: hot water, water heater
  es: agua caliente sanitaria, termo eléctrico, ACS, agua caliente, calentador, ?termo
  et: soe vesi, soojaveeboiler
  fi: lämmin käyttövesi, lämminvesivaraaja, lämminvesi, kuuma vesi, boileri, lämminveden
  fr: eau chaude sanitaire, chauffe-eau, eau chaude, ballon d'eau chaude, cumulus
  ga: uisce te
  hr: topla voda, bojler, grijač vode
  hu: melegvíz, bojler, használati melegvíz, meleg víz, villanybojler
  it: acqua calda sanitaria, scaldabagno, acqua calda, boiler, scaldacqua
  lt: karštas vanduo, vandens šildytuvas, boileris
  lv: karstais ūdens, ūdens sildītājs, boileris
  mt: ilma sħun, heater tal-ilma, gejżer tal-ilma
  nl: warm water, boiler, geiser, doorstromer, warmwater
  pl: ciepła woda użytkowa, podgrzewacz wody, CWU, bojler, ciepła woda
  pt: água quente sanitária, esquentador, AQS, água quente, termoacumulador, ?cilindro
  ro: apă caldă menajeră, boiler, apă caldă, încălzire apă, boilere
  sk: teplá voda, ohrev vody, bojler
  sl: topla voda, bojler, grelnik vode, sanitarna voda
  sv: varmvatten, varmvattenberedare
  see: heating, water consumption

air conditioning:
  bg: климатизация, климатик, вентилация, охлаждане, климатици, вентилатор, рекуперация
  cs: klimatizace, větrání, chlazení, ventilace, rekuperace, klimatizační
  da: klimaanlæg, ventilation, aircondition, køling, ventilator, udluftning, køleanlæg
  de: Klimaanlage, Lüftung, Kühlung, Kälteversorgung, Klimagerät, Lüftungsanlage, Klimatisierung
  el: κλιματισμός, αερισμός, ψύξη, κλιματιστικό, aircondition, εξαερισμός
  en: air conditioning, ventilation, cooling, HVAC, aircon, air conditioner, AC unit
  es: aire acondicionado, climatización, ventilación, refrigeración, climatizador, ?split, aire frío
  et: kliimaseade, ventilatsioon, jahutus, konditsioneer, ventilatsioonisüsteem, õhukonditsioneer, kliimaseadme
  fi: ilmastointi, ilmanvaihto, jäähdytys, ilmastointilaite, viilennys, tuuletin, ilmastoida
  fr: climatisation, ventilation, refroidissement, clim, climatiseur, VMC
  ga: aerchóiriú, aeráil, fuarú, aerchóiritheoir, aerchóirithe, aerála, fuaraithe
  hr: klimatizacija, ventilacija, hlađenje, klima uređaj, ventilator, rekuperacija
  hu: légkondicionálás, klímaberendezés, szellőzés, hűtés, légkondi, légkondicionáló, ventilátor
  it: aria condizionata, climatizzazione, ventilazione, raffrescamento, condizionatore
  lt: oro kondicionavimas, vėdinimas, vėsinimas, kondicionierius, kondicionieriai, ventiliacija, rekuperacija
  lv: gaisa kondicionēšana, ventilācija, dzesēšana, kondicionieris, rekuperācija
  mt: kondizzjonament tal-arja, arja kundizzjonata, ventilazzjoni, air conditioner, AC, arjakondixin, fann
  nl: airconditioning, ventilatie, koeling, airco, ventilator, luchtbehandeling, koelen
  pl: klimatyzacja, wentylacja, chłodzenie, ?klima, klimatyzator, wentylator, rekuperacja
  pt: ar condicionado, climatização, ventilação, AVAC, aparelho de ar, refrigeração, arrefecimento
  ro: aer condiționat, climatizare, ventilație, aparate de aer condiționat, ?AC
  sk: klimatizácia, vetranie, chladenie, klíma do bytu, ventilácia, rekuperácia, klimatizačný
  sl: klimatizacija, klimatska naprava, prezračevanje, hlajenje, klima, ventilacija, rekuperacija
  sv: luftkonditionering, ventilation, kylning, fjärrkyla, AC, luftkonditioneringsanläggning, kyla
  see: heating, heatwave, indoor air

cogeneration:
  bg: комбинирано производство, когенерация
  cs: kogenerace, kombinovaná výroba elektřiny a tepla, KVET
  da: kraftvarme, kraftvarmeværk
  de: Kraft-Wärme-Kopplung, Blockheizkraftwerk, BHKW, KWK
  el: συμπαραγωγή, ΣΗΘΥΑ
  en: cogeneration, combined heat and power, CHP
  es: cogeneración
  et: koostootmine, koostootmisjaam, koostootmise
  fi: sähkön ja lämmön yhteistuotanto, CHP
  fr: cogénération
  ga: comhghiniúint, teas agus cumhacht in éineacht
  hr: kogeneracija
  hu: kapcsolt energiatermelés, kogeneráció
  it: cogenerazione
  lt: kogeneracija, kogeneracinė jėgainė
  lv: koģenerācija
  mt: koġenerazzjoni
  nl: warmtekrachtkoppeling, WKK
  pl: kogeneracja, elektrociepłownia
  pt: cogeração
  ro: cogenerare
  sk: kogenerácia, kombinovaná výroba elektriny a tepla
  sl: soproizvodnja, kogeneracija, SPTE
  sv: kraftvärme, kraftvärmeverk
  see: district heating, power plant

waste heat:
  bg: отпадна топлина
  cs: odpadní teplo
  da: overskudsvarme
  de: Abwärme, Abwärmekataster
  el: απορριπτόμενη θερμότητα
  en: waste heat, heat recovery, excess heat
  es: calor residual, recuperación de calor
  et: heitsoojus, jääksoojus
  fi: hukkalämpö, lämmön talteenotto, hukkalämmön
  fr: chaleur fatale, récupération de chaleur
  ga: dramhtheas, dramhthis
  hr: otpadna toplina
  hu: hulladékhő, hővisszanyerés
  it: calore di scarto, recupero di calore
  lt: atliekinė šiluma
  lv: siltuma atlikums, siltuma atgūšana
  mt: sħana mormija
  nl: restwarmte
  pl: ciepło odpadowe, odzysk ciepła
  pt: calor residual, recuperação de calor
  ro: căldură reziduală, recuperare de căldură
  sk: odpadové teplo
  sl: odvečna toplota, odpadna toplota
  sv: spillvärme, restvärme, värmeåtervinning
  see: district heating, energy efficiency

heat planning:
  bg: топлинна карта, планиране на отоплението
  cs: tepelná mapa, územní energetická koncepce
  da: varmeplan, varmeplanlægning, varmeatlas
  de: kommunale Wärmeplanung, Wärmeplan, Wärmeatlas, Wärmebedarf
  el: χάρτης θερμότητας, σχέδιο θέρμανσης, θερμικός χάρτης
  en: heat planning, heat demand, municipal heat plan
  es: planificación térmica, mapa de calor de demanda, demanda térmica
  et: soojusmajanduse arengukava, soojusvajadus
  fi: lämpösuunnitelma, lämmöntarve, lämpökartta, lämmöntarpeen
  fr: planification de la chaleur, besoins de chaleur, schéma directeur chaleur
  ga: pleanáil teasa, éileamh teasa
  hr: toplinska karta, potrebe za toplinom
  hu: hőtérkép, hőigény
  it: pianificazione del calore, fabbisogno termico
  lt: šilumos ūkio specialusis planas, šilumos poreikis
  lv: siltuma karte, siltuma pieprasījums
  mt: mappa tas-sħana, domanda għas-sħana
  nl: warmtevisie, warmteplan, transitievisie warmte, warmtevraag
  pl: plan zaopatrzenia w ciepło, zapotrzebowanie na ciepło, mapa ciepła
  pt: mapa de calor, necessidades de aquecimento
  ro: hartă termică, necesar de căldură
  sk: tepelná mapa, potreba tepla
  sl: načrtovanje ogrevanja, toplotna karta, potreba po toploti
  sv: värmeplan, värmebehov
  see: heating, district heating

insulation:
  bg: топлоизолация, изолация, стиропор, саниране на блок
  cs: zateplení, tepelná izolace, zateplování, izolace, polystyren, zateplit
  da: isolering, efterisolering, isolere, hulmursisolering, loftisolering
  de: Wärmedämmung, Dämmung, energetische Sanierung, dämmen, Isolierung, Dämmstoff
  el: θερμομόνωση, ενεργειακή αναβάθμιση, μόνωση, θερμοπρόσοψη, μόνωση κτιρίων
  en: insulation, thermal insulation, energy renovation, loft insulation, cavity wall insulation
  es: aislamiento térmico, rehabilitación energética, ?aislamiento, ?aislar, rehabilitación térmica, SATE
  et: soojustamine, soojustus, energiatõhus renoveerimine, villa, soojustamise
  fi: lämmöneristys, energiaremontti, eristys, eristää, lisäeristys, lämmöneristyksen, eristyksen
  fr: isolation thermique, rénovation énergétique, isolation, isolation des combles, rénovation thermique
  ga: insliú, iarfheistiú fuinnimh, inslithe
  hr: toplinska izolacija, energetska obnova, izolacija, fasada izolacija, stiropor, toplinska fasada
  hu: hőszigetelés, energetikai korszerűsítés, szigetelés, szigetelni, szigetelőanyag, nyílászárócsere, nyílászárócserék
  it: isolamento termico, cappotto termico, riqualificazione energetica, coibentazione, ?cappotto, isolare casa, ?isolamento
  lt: šiltinimas, termoizoliacija, energinis atnaujinimas, vata
  lv: siltināšana, siltumizolācija, vate
  mt: insulazzjoni termali, insulazzjoni
  nl: isolatie, woningisolatie, verduurzamen woning, isoleren, spouwmuurisolatie, dakisolatie, dubbel glas
  pl: ocieplenie, izolacja termiczna, styropian, docieplenie, ?izolacja, wełna mineralna
  pt: isolamento térmico, reabilitação energética, ?isolamento, capoto, isolar a casa
  ro: izolație termică, reabilitare termică, anvelopare, ?izolație, termoizolație, izolare termică, polistiren
  sk: zatepľovanie, tepelná izolácia, zateplenie, izolácia, polystyrén, zatepliť, izolácií
  sl: toplotna izolacija, energetska prenova, energetska sanacija, izolacija, izolacija hiše, stiropor
  sv: isolering, tilläggsisolering, energirenovering, isolera, vindsisolering, värmeisolering
  see: energy efficiency, renovation, energy performance certificate

energy performance certificate:
  bg: енергиен сертификат, енергиен паспорт
  cs: průkaz energetické náročnosti budovy, PENB, energetický štítek budovy
  da: energimærke, energimærkning
  de: Energieausweis, Energieeffizienzklasse, Energieklasse
  el: πιστοποιητικό ενεργειακής απόδοσης, ΠΕΑ, ενεργειακό πιστοποιητικό, ενεργειακή κλάση
  en: energy performance certificate, EPC, BER certificate, energy certificate, energy rating, energy passport
  es: certificado energético, certificado de eficiencia energética, certificación energética, ?CEE, calificación energética
  et: energiamärgis, energiaklass, energiamärgised
  fi: energiatodistus, energialuokka, energiatodistuksen
  fr: diagnostic de performance énergétique, DPE, certificat PEB, diagnostic énergétique, passoire thermique, classe énergétique
  ga: rátáil fuinnimh foirgnimh, BER
  hr: energetski certifikat, energetski razred
  hu: energetikai tanúsítvány, energiatanúsítvány, energetikai besorolás
  it: attestato di prestazione energetica, APE edifici, classe energetica, certificazione energetica, certificato energetico, ?APE, CENED, attestati di prestazione energetica
  lt: energinio naudingumo sertifikatas, pastato energinis naudingumas, energinė klasė, namo energinė klasė
  lv: energosertifikāts, ēkas energosertifikāts, energoefektivitātes klase
  mt: ċertifikat tal-enerġija, ċertifikat EPC
  nl: energielabel, EPC, energieprestatiecertificaat, EPC-attest, energieklasse
  pl: świadectwo charakterystyki energetycznej, świadectwo energetyczne, certyfikat energetyczny, klasa energetyczna budynku
  pt: certificado energético, classe energética, certificação energética, eficiência do edifício
  ro: certificat energetic, certificat de performanță energetică, clasă energetică, certificat energetic apartament
  sk: energetický certifikát, energetická hospodárnosť budov
  sl: energetska izkaznica
  sv: energideklaration, energiklass, energideklarera
  see: building energy, insulation

building energy:
  bg: енергийно потребление на сгради
  cs: energetická náročnost budov, pasivní dům
  da: bygningers energiforbrug, lavenergihus
  de: Gebäudeenergie, Energieverbrauch von Gebäuden, Passivhaus, Gebäudeenergiegesetz, Niedrigenergiehaus, GEG
  el: ενεργειακή κατανάλωση κτιρίων, παθητικό κτίριο, ενεργειακή απόδοση κτιρίων
  en: building energy use, energy consumption of buildings, passive house, zero-energy building
  es: consumo energético de edificios, edificio de consumo casi nulo, casa pasiva
  et: hoonete energiatarbimine, liginullenergiahoone, passiivmaja, hoonete energiatarbimise
  fi: rakennusten energiankulutus, nollaenergiatalo, passiivitalo
  fr: consommation énergétique des bâtiments, bâtiment passif
  ga: fuinneamh foirgneamh, teach éighníomhach
  hr: potrošnja energije u zgradama, pasivna kuća, zgrada gotovo nulte energije
  hu: épületenergetika, passzívház, épületenergetikai
  it: consumi energetici degli edifici, casa passiva, NZEB
  lt: pastatų energijos suvartojimas, pasyvus namas
  lv: ēku energopatēriņš, pasīvā māja
  mt: enerġija fil-bini
  nl: energieverbruik gebouwen, passiefhuis, energieneutraal, passiefhuizen
  pl: zużycie energii w budynkach, dom pasywny, budynek energooszczędny
  pt: consumo energético dos edifícios, casa passiva, NZEB
  ro: consum energetic al clădirilor, casă pasivă, nZEB
  sk: energetická spotreba budov, pasívny dom
  sl: raba energije v stavbah, pasivna hiša
  sv: byggnaders energianvändning, passivhus, nollenergihus
  see: energy consumption, energy performance certificate, facility management

building automation:
  bg: сградна автоматизация, интелигентна сграда
  cs: automatizace budov, řízení budov
  da: bygningsautomation, CTS-anlæg, intelligent bygning
  de: Gebäudeautomation, Gebäudeleittechnik, Smart Building
  el: αυτοματισμός κτιρίων, BMS
  en: building automation, building management system, BMS
  es: automatización de edificios, edificio inteligente, domótica de edificios
  et: hooneautomaatika, nutikas hoone
  fi: rakennusautomaatio, älyrakennus, älyrakennuksen
  fr: GTB, gestion technique centralisée, GTC
  ga: uathoibriú foirgneamh
  hr: automatizacija zgrada
  hu: épületautomatizálás, épületfelügyelet, épületfelügyeleti
  it: automazione degli edifici, edificio intelligente, building automation, BACS
  lt: pastatų automatika, pastatų valdymo sistema, išmanusis pastatas
  lv: ēku automatizācija
  mt: awtomatizzazzjoni tal-bini
  nl: gebouwautomatisering, gebouwbeheersysteem
  pl: automatyka budynkowa, BMS
  pt: automação de edifícios, gestão técnica centralizada, domótica de edifícios, GTC
  ro: automatizarea clădirilor, BMS
  sk: automatizácia budov
  sl: avtomatizacija stavb
  sv: fastighetsautomation, styr- och reglerteknik, smarta byggnader
  see: building energy, smart home, energy management

energy label:
  bg: енергиен етикет
  cs: energetický štítek
  da: energimærkning af produkter, ecodesign
  de: Energielabel, Energieverbrauchskennzeichnung, Ökodesign, EPREL
  el: ενεργειακή ετικέτα, οικολογικός σχεδιασμός
  en: energy label, ecodesign, EPREL
  es: etiqueta energética, ecodiseño, clase energética
  et: energiamärgistus, ökodisain
  fi: energiamerkintä, ekosuunnittelu
  fr: étiquette énergie, étiquette énergétique, écoconception, classe énergie
  ga: lipéad fuinnimh, éicidhearadh
  hr: energetska oznaka, ekološki dizajn, ekodizajn
  hu: energiacímke, ökotervezés, energiacímkék
  it: etichetta energetica, ecodesign, progettazione ecocompatibile, classe energetica elettrodomestici, classe di efficienza
  lt: energijos vartojimo efektyvumo etiketė, ekologinis projektavimas
  lv: energomarķējums, ekodizains
  mt: tikketta tal-enerġija, ekodisinn
  nl: energie-etiket, ecodesign
  pl: etykieta energetyczna, ekoprojekt
  pt: etiqueta energética, conceção ecológica, rótulo energético, ecodesign
  ro: etichetă energetică, proiectare ecologică, ecodesign
  sk: energetický štítok, ekodizajn
  sl: energijska nalepka, okoljsko primerna zasnova
  sv: energimärkning, ekodesign
  see: household appliance, energy efficiency

lighting:
  bg: осветление, ?LED, лампа, крушка, светлина, осветително тяло
  cs: osvětlení, ?LED, světlo, žárovka, lampa, svítidlo, světel
  da: belysning, ?LED, lampe, lys, lysstofrør
  de: Beleuchtung, ?LED, Lampen, ?Licht, Leuchten
  el: φωτισμός, ?LED, φώτα, φωτιστικά, λάμπες, λαμπτήρες
  en: lighting, ?LED, lamps, light bulb
  es: iluminación, ?LED, luminarias, lámparas, bombilla, ?luces
  et: valgustus, ?LED, lamp
  fi: valaistus, ?LED, lamppu, valot, valaisin, valaisimet, valaistuksen
  fr: éclairage, ?LED, luminaires, ?lumière, ampoule, ?lampe, éclairer
  ga: soilsiú, ?LED, soilse, lampa, solas, bolgáin, soilsithe
  hr: rasvjeta, ?LED, lampa, žarulja, svjetlo, svjetiljka
  hu: világítás, ?LED, lámpa, izzó, fény
  it: illuminazione, ?LED, lampadine, lampada, illuminazione LED, luci
  lt: apšvietimas, ?LED, šviestuvai, lempos, lemputės, lempučių
  lv: apgaismojums, ?LED, gaismekļi, lampas, spuldzes
  mt: dwal, ?LED, bozoz, bozza, lampi
  nl: verlichting, ?led, lamp, ?licht
  pl: oświetlenie, ?LED, lampa, żarówka, żarówek
  pt: iluminação, ?LED, candeeiro, lâmpada, luminária
  ro: iluminat, ?LED, becuri, bec, lampă, corpuri de iluminat
  sk: osvetlenie, ?LED, svetlo, žiarovka, lampa, svietidlo, svetiel
  sl: razsvetljava, ?LED, svetilka, luč, žarnica
  sv: belysning, ?led, lampa, ljus, lysrör
  see: street lighting, energy efficiency

street lighting:
  bg: улично осветление, улични лампи
  cs: veřejné osvětlení, pouliční osvětlení, pouliční lampa
  da: gadebelysning, vejbelysning, gadelampe, lygtepæl, gadelygte
  de: Straßenbeleuchtung, Straßenlaterne, Straßenlampen, Laterne
  el: οδικός φωτισμός, οδοφωτισμός, φωτισμός δρόμων, δημοτικός φωτισμός, φωτιστικά δρόμου
  en: street lighting, street lights, public lighting, streetlight, lamp post, broken street light
  es: alumbrado público, farolas, farola fundida, alumbrado, luz de la calle
  et: tänavavalgustus, tänavalamp, tänavalambi
  fi: katuvalaistus, katuvalo, katulamppu, katuvalaisin, katuvalaistuksen, katuvalaisimen
  fr: éclairage public, lampadaire, réverbère, lampadaire en panne
  ga: soilsiú sráide, soilse sráide
  hr: javna rasvjeta, ulična rasvjeta, ulične lampe, ulična svjetiljka
  hu: közvilágítás, utcai lámpa, utcai világítás, lámpaoszlop
  it: illuminazione pubblica, lampioni, lampione spento, luce stradale, pali luce
  lt: gatvių apšvietimas, gatvių šviestuvai
  lv: ielu apgaismojums, ielu lampas, laternas
  mt: dawl tat-toroq, lampi tat-triq, dawl fit-triq
  nl: straatverlichting, openbare verlichting, lantaarnpaal, straatlantaarn, straatlamp
  pl: oświetlenie uliczne, latarnie uliczne, lampy uliczne, latarnia
  pt: iluminação pública, candeeiro de rua, poste de luz, candeeiro avariado, iluminação de rua
  ro: iluminat public, stâlpi de iluminat, bec ars stradă, lumini stradale, felinar
  sk: verejné osvetlenie, pouličné osvetlenie, pouličná lampa
  sl: javna razsvetljava, ulična razsvetljava, ulične svetilke, ulična luč
  sv: gatubelysning, gatlykta, gatlampor, gatljus
  see: lighting, light pollution, road

electricity price:
  bg: цена на електроенергията, цена на тока, цена на киловатчас, цена ток
  cs: cena elektřiny, spotová cena elektřiny, cena proudu, cena kWh
  da: elpris, elpriser, strømpris, spotpris
  de: Strompreis, Strombörse, Spotpreis, Stromkosten
  el: τιμή ρεύματος, τιμή ηλεκτρικής ενέργειας, τιμή κιλοβατώρας, χρέωση ρεύματος
  en: electricity price, power price, spot price, day-ahead price, cost of electricity, electricity costs
  es: precio de la luz, precio de la electricidad, PVPC, precio kWh, tarifa de luz
  et: elektrihind, elektri hind, börsihind, Nord Pool, kilovatt-tunni hind, elektrihinna
  fi: sähkön hinta, pörssisähkö, spot-hinta, sähkönhinta
  fr: prix de l'électricité, prix spot, prix du kWh
  ga: praghas leictreachais, praghsanna leictreachais
  hr: cijena električne energije, cijena struje, cijena kWh
  hu: áram ára, villamosenergia-ár, áramár, villanyár
  it: prezzo dell'energia elettrica, PUN, prezzo elettricità, prezzo luce, costo elettricità, prezzo kWh
  lt: elektros kaina, elektros energijos kaina, Nord Pool kaina, kilovatvalandės kaina
  lv: elektrības cena, elektroenerģijas cena, Nord Pool, elektrības biržas cena
  mt: prezz tal-elettriku, prezz tad-dawl, tariffi tad-dawl
  nl: stroomprijs, elektriciteitsprijs, stroomprijzen, dynamische prijzen, elektriciteitsprijzen
  pl: cena prądu, cena energii elektrycznej, taryfa G11, cena kWh
  pt: preço da eletricidade, preço da luz, preço do kWh, custo da eletricidade
  ro: prețul energiei electrice, preț curent electric, prețul curentului, preț kWh
  sk: cena elektriny, cena prúdu, cena kWh
  sl: cena električne energije, cena elektrike, cena toka, cena kWh
  sv: elpris, elpriser, spotpris, elkostnad, timpris el, kvartspris
  see: electricity market, energy price, energy tariff

energy price:
  bg: цени на енергията, цена на газа, поскъпване на тока
  cs: ceny energií, cena plynu, zdražování energií
  da: energipriser, gaspris, varmepris, varmeregning, energiomkostninger
  de: Energiepreise, Gaspreis, Heizkosten, Fernwärmepreis, Energiekosten
  el: τιμές ενέργειας, τιμή φυσικού αερίου, ενεργειακό κόστος
  en: energy price, gas price, heating costs, energy costs, cost of energy
  es: precio de la energía, precio del gas, coste de la energía
  et: energiahinnad, gaasihind, soojuse hind, gaasi hind, energia hind, gaasihinna, gaasihindu
  fi: energian hinta, kaasun hinta, lämmityskustannukset, energianhinta, kaukolämmön hinta
  fr: prix de l'énergie, prix du gaz
  ga: praghas fuinnimh, praghas gáis, praghsanna fuinnimh, praghsanna gáis
  hr: cijene energije, cijena plina, poskupljenje energije
  hu: energiaárak, gázár, rezsi, rezsicsökkentés
  it: prezzi dell'energia, prezzo del gas, costo dell'energia
  lt: energijos kainos, dujų kaina, šilumos kaina
  lv: enerģijas cenas, gāzes cena, siltuma tarifs, apkures tarifs, siltumenerģijas cena
  mt: prezzijiet tal-enerġija, prezz tal-gass
  nl: energieprijzen, gasprijs, stookkosten, energieprijs, energiekosten, gasprijzen
  pl: ceny energii, cena gazu
  pt: preços da energia, preço do gás, custo da energia
  ro: prețurile energiei, prețul gazelor, preț energie
  sk: ceny energií, cena plynu, cena tepla, zdražovanie energií
  sl: cene energije, cena plina, podražitev energije
  sv: energipriser, gaspris, uppvärmningskostnad, energikostnad, värmekostnad
  see: electricity price, fuel price, energy

energy tariff:
  bg: тарифа за ток, сметка за ток, доставчик на ток, тарифа на тока, смяна доставчик ток
  cs: tarif elektřiny, dodavatel energie, vyúčtování elektřiny, změna dodavatele energií, dodavatel elektřiny, faktura za elektřinu
  da: elaftale, elselskab, elregning, elleverandør, skifte elselskab, strømaftale, billig strøm
  de: Stromtarif, Stromanbieter, Stromrechnung, Stromvertrag, Gastarif, Ökostromtarif
  el: τιμολόγιο ρεύματος, πάροχος ρεύματος, λογαριασμός ρεύματος, φθηνό ρεύμα, πρόγραμμα ρεύματος
  en: energy tariff, energy supplier, electricity bill, dynamic tariff, electricity supplier, switch energy supplier, energy bill
  es: tarifa eléctrica, comercializadora, factura de la luz, compañía de luz, tarifa de gas
  et: elektripakett, elektrimüüja, elektriarve, elektrileping, odavam elekter
  fi: sähkösopimus, sähköyhtiö, sähkölasku, sähkön kilpailutus, sähkösopimukset, sähkönmyyjä, halpa sähkö
  fr: tarif de l'électricité, fournisseur d'énergie, facture d'électricité, contrat d'électricité, heures creuses, fournisseur d'électricité
  ga: taraif leictreachais, soláthraí fuinnimh, bille leictreachais, billí leictreachais, soláthróir leictreachais
  hr: tarifa električne energije, opskrbljivač električnom energijom, račun za struju, promjena opskrbljivača, režije struja
  hu: villanyszámla, energiaszolgáltató, áramtarifa, áramszolgáltató, áramszerződés, gázszámla, rezsiszámla
  it: tariffa elettrica, fornitore di energia, bolletta, bolletta luce, bollette luce e gas, contratto luce, tariffe luce
  lt: elektros tarifas, nepriklausomas tiekėjas, elektros sąskaita, elektros tiekėjai, elektros planas, Ignitis, pigesnė elektra
  lv: elektrības tarifs, elektroenerģijas tirgotājs, elektrības rēķins, Latvenergo, Elektrum, lētāka elektrība, elektrības līgums
  mt: tariffa tal-elettriku, kont tad-dawl, ARMS
  nl: energietarief, energieleverancier, energierekening, energiecontract, energietarieven, stroomcontract, energie vergelijken
  pl: taryfa za prąd, sprzedawca energii, rachunek za prąd, tani prąd, zmiana sprzedawcy prądu, taryfa energetyczna
  pt: tarifa de eletricidade, comercializador de energia, fatura da luz, conta da luz, fatura de eletricidade, tarifa da luz, mudar de comercializador
  ro: tarif energie electrică, furnizor de energie, factură la curent, factura la energie, factură electrică, ofertă energie electrică, comparator energie
  sk: tarifa elektriny, dodávateľ energie, vyúčtovanie elektriny, zmena dodávateľa energií, dodávateľ elektriny
  sl: tarifa za elektriko, dobavitelj elektrike, račun za elektriko, menjava dobavitelja elektrike, položnica za elektriko
  sv: elavtal, elhandel, elräkning, elhandelsbolag, elleverantör, byta elavtal, elhandlare
  see: electricity price, energy price, price comparison

electricity market:
  bg: пазар на електроенергия, енергийна борса, търговия с енергия
  cs: trh s elektřinou, obchodování s energií, energetická burza, OTE
  da: elmarked, energihandel
  de: Strommarkt, Energiehandel, Energiebörse
  el: αγορά ηλεκτρικής ενέργειας, χρηματιστήριο ενέργειας, χονδρεμπορική αγορά ρεύματος
  en: electricity market, energy trading, power exchange, ENTSO-E
  es: mercado eléctrico, OMIE, comercio de energía
  et: elektriturg, elektribörs, energiakaubandus, elektriturud, elektribörsi
  fi: sähkömarkkinat, sähköpörssi, energiakauppa
  fr: marché de l'électricité, négoce d'énergie, bourse de l'électricité
  ga: margadh leictreachais, trádáil fuinnimh
  hr: tržište električne energije, trgovanje energijom, burza električne energije
  hu: árampiac, villamosenergia-piac, energiakereskedelem, áramtőzsde, energiakereskedelmi
  it: mercato elettrico, borsa elettrica, GME
  lt: elektros rinka, elektros birža, prekyba energija
  lv: elektroenerģijas tirgus, elektroenerģijas birža, elektrības birža
  mt: suq tal-elettriku
  nl: elektriciteitsmarkt, stroommarkt, energiehandel, energiebeurs
  pl: rynek energii, giełda energii, handel energią, TGE
  pt: mercado de eletricidade, OMIP, comércio de energia
  ro: piața de energie electrică, bursa de energie, OPCOM
  sk: trh s elektrinou, obchodovanie s energiou
  sl: trg električne energije, borza električne energije, trgovanje z energijo
  sv: elmarknad, elbörs, energihandel
  see: electricity price, balancing energy

balancing energy:
  bg: балансираща енергия, честота на мрежата
  cs: regulační energie, podpůrné služby, odchylka soustavy, podpůrných služeb
  da: balancekraft, regulerkraft, systemydelser, netfrekvens
  de: Regelenergie, Regelleistung, Ausgleichsenergie, Netzfrequenz
  el: ενέργεια εξισορρόπησης, επικουρικές υπηρεσίες
  en: balancing energy, ancillary services, frequency regulation, grid frequency
  es: servicios de ajuste, energía de balance, frecuencia de red
  et: reguleerimisenergia, sagedusreserv, tasakaaluenergia
  fi: säätösähkö, reservimarkkinat, verkon taajuus
  fr: énergie d'équilibrage, services système, réserve de puissance
  ga: fuinneamh cothromaithe, seirbhísí coimhdeacha
  hr: energija uravnoteženja, pomoćne usluge
  hu: kiegyenlítő energia, rendszerszintű szolgáltatások
  it: servizi di dispacciamento, energia di bilanciamento
  lt: balansavimo energija, papildomos paslaugos
  lv: balansēšanas enerģija, balansēšanas jauda
  mt: enerġija ta' bbilanċjar
  nl: balanceringsenergie, regelvermogen, onbalans, netfrequentie
  pl: energia bilansująca, usługi systemowe, częstotliwość sieci
  pt: energia de regulação, serviços de sistema
  ro: energie de echilibrare, servicii de sistem
  sk: regulačná energia, podporné služby, odchýlka sústavy, podporných služieb
  sl: izravnalna energija, sistemske storitve
  sv: balanskraft, reglerkraft, stödtjänster, frekvensreglering
  see: electricity market, electricity grid, smart grid

energy forecast:
  bg: прогноза за производство, прогноза за потребление на енергия
  cs: predikce spotřeby energie, predikce výroby
  da: energiprognose, produktionsprognose for vindkraft
  de: Energieprognose, Lastprognose, Einspeiseprognose, Ertragsprognose
  el: πρόβλεψη φορτίου, πρόβλεψη παραγωγής ΑΠΕ
  en: energy forecast, load forecast, wind power forecast, solar forecast
  es: previsión de demanda eléctrica, previsión eólica, previsión de producción
  et: tarbimisprognoos, tootmisprognoos
  fi: kulutusennuste, tuotantoennuste, tuulivoimaennuste
  fr: prévision de consommation, prévision de production
  ga: réamhaisnéis fuinnimh
  hr: predviđanje potrošnje energije, prognoza proizvodnje
  hu: energia-előrejelzés, terhelésbecslés
  it: previsione dei consumi, previsione della produzione rinnovabile
  lt: energijos poreikio prognozė, gamybos prognozė
  lv: enerģijas patēriņa prognoze, ražošanas prognoze
  mt: tbassir tal-enerġija
  nl: energievoorspelling, belastingvoorspelling, opwekvoorspelling
  pl: prognoza zapotrzebowania na energię, prognoza produkcji OZE
  pt: previsão de consumo de energia, previsão de produção renovável
  ro: prognoză de consum, prognoză de producție
  sk: predikcia spotreby, predikcia výroby energie
  sl: napoved porabe energije, napoved proizvodnje
  sv: elprognos, förbrukningsprognos, vindkraftsprognos
  see: electricity consumption, weather forecast, electricity generation

guarantee of origin:
  bg: гаранция за произход
  cs: záruka původu
  da: oprindelsesgaranti
  de: Stromkennzeichnung, Grünstromzertifikat, PPA, ?Herkunftsnachweis
  el: εγγύηση προέλευσης
  en: guarantee of origin, renewable energy certificate, power purchase agreement, PPA
  es: garantía de origen, contrato de compra de energía
  et: päritolutunnistus, päritolutunnistused
  fi: alkuperätakuu, sähkön alkuperä
  fr: garantie d'origine, contrat d'achat d'électricité
  ga: ráthaíocht tionscnaimh
  hr: jamstvo podrijetla
  hu: származási garancia, zöldáram-igazolás
  it: garanzia di origine
  lt: kilmės garantija, PPA
  lv: izcelsmes apliecinājums
  mt: garanzija tal-oriġini
  nl: garantie van oorsprong, PPA, stroometikettering
  pl: gwarancja pochodzenia, PPA
  pt: garantia de origem, PPA
  ro: garanție de origine, PPA
  sk: záruka pôvodu
  sl: potrdilo o izvoru, PPA
  sv: ursprungsgaranti, PPA
  see: renewable energy, electricity market

emissions trading:
  bg: търговия с емисии, въглеродни квоти, въглероден данък, ETS
  cs: emisní povolenky, obchodování s emisemi, uhlíková daň, ETS, emisních povolenek
  da: kvotehandel, CO2-kvoter, CO2-afgift, kvotesystem, CO2-pris
  de: Emissionshandel, CO2-Preis, CO2-Steuer, Emissionszertifikate, CO2-Zertifikate, ETS
  el: εμπορία ρύπων, δικαιώματα εκπομπών, φόρος άνθρακα, δικαιώματα CO2, ETS
  en: emissions trading, ETS, carbon price, carbon credits, carbon market, carbon tax, emission allowances
  es: comercio de emisiones, derechos de emisión, precio del carbono, mercado de carbono, créditos de carbono, impuesto al carbono
  et: heitkogustega kauplemine, HKS, süsinikumaks, CO2 kvoot, kvoodihind, süsinikumaksu, kvoodihinna
  fi: päästökauppa, päästöoikeus, hiilivero, päästöoikeudet, hiilidioksidin hinta, päästökauppajärjestelmä
  fr: marché du carbone, quotas d'émission, taxe carbone, crédits carbone, droits à polluer, EU ETS, quota carbone
  ga: trádáil astaíochtaí, cáin charbóin
  hr: trgovanje emisijama, emisijske jedinice, porez na ugljik, ETS
  hu: kibocsátáskereskedelem, kvótakereskedelem, karbonadó, kvótaár, CO2-kvóta, ETS, kibocsátáskereskedelmi
  it: scambio di quote di emissione, crediti di carbonio, prezzo del carbonio, ETS, quote di CO2, mercato del carbonio
  lt: apyvartiniai taršos leidimai, prekyba taršos leidimais, anglies mokestis
  lv: emisiju tirdzniecība, emisijas kvotas, oglekļa nodoklis
  mt: negozjar tal-emissjonijiet, taxxa fuq il-karbonju
  nl: emissiehandel, emissierechten, CO2-heffing, CO2-prijs, ETS, emissiehandelssysteem, CO2-rechten
  pl: handel emisjami, uprawnienia do emisji, podatek węglowy, ETS
  pt: comércio de emissões, licenças de emissão, CELE, taxa de carbono, mercado de carbono, créditos de carbono, licenças de CO2
  ro: comercializarea emisiilor, certificate de emisii, taxă pe carbon, certificate de CO2, piața carbonului
  sk: obchodovanie s emisiami, emisné kvóty, uhlíková daň, ETS
  sl: trgovanje z emisijami, emisijski kuponi, ogljični davek, ETS
  sv: utsläppshandel, utsläppsrätter, koldioxidskatt, ETS, koldioxidpris
  see: greenhouse gas, industrial emissions, climate neutrality

carbon intensity:
  bg: емисии от електроенергия, емисионен фактор
  cs: emisní faktor elektřiny, uhlíková intenzita elektřiny
  da: CO2-udledning fra strøm, emissionsfaktor
  de: CO2-Intensität des Stroms, Emissionsfaktor, Strom-CO2
  el: ένταση άνθρακα, συντελεστής εκπομπών
  en: carbon intensity of electricity, emission factor, grid carbon intensity
  es: factor de emisión, intensidad de carbono de la electricidad
  et: eriheitetegur, elektri süsinikumahukus
  fi: sähkön päästökerroin, päästökerroin, päästökertoimen
  fr: facteur d'émission, intensité carbone de l'électricité
  ga: déine charbóin leictreachais, fachtóir astaíochta
  hr: emisijski faktor, ugljični intenzitet struje
  hu: kibocsátási tényező, áram karbonintenzitása
  it: fattore di emissione, intensità di carbonio dell'elettricità
  lt: taršos faktorius, elektros anglies intensyvumas
  lv: emisijas faktors, elektroenerģijas oglekļa intensitāte
  mt: fattur tal-emissjoni, intensità tal-karbonju
  nl: emissiefactor, CO2-intensiteit stroom
  pl: wskaźnik emisji, emisyjność energii elektrycznej
  pt: fator de emissão, intensidade carbónica da eletricidade
  ro: factor de emisie, intensitatea de carbon a energiei
  sk: emisný faktor, uhlíková intenzita elektriny
  sl: emisijski faktor, ogljična intenzivnost elektrike
  sv: emissionsfaktor, elens klimatpåverkan
  see: greenhouse gas, electricity generation, carbon footprint

carbon capture:
  bg: улавяне на въглерод, съхранение на CO2
  cs: zachycování uhlíku, ukládání CO2, CCS
  da: CO2-fangst, CO2-lagring, CCS
  de: CO2-Abscheidung, CO2-Speicherung, CCS
  el: δέσμευση άνθρακα, αποθήκευση CO2, CCS
  en: carbon capture, carbon storage, CCS, carbon removal, carbon offset, carbon sink
  es: captura de carbono, almacenamiento de CO2, ?CAC, captura de CO2, compensación de CO2
  et: süsiniku püüdmine, süsiniku sidumine, CCS, süsiniku püüdmise, süsiniku sidumise
  fi: hiilidioksidin talteenotto, hiilinielu, CCS
  fr: captage du carbone, stockage du CO2, puits de carbone, captage de CO2, CCS, compensation carbone
  ga: gabháil carbóin, stóráil carbóin
  hr: hvatanje ugljika, skladištenje ugljika, CCS
  hu: szén-dioxid-leválasztás, szén-dioxid-tárolás, CCS
  it: cattura della CO2, stoccaggio della CO2, CCS, cattura del carbonio, compensazione CO2
  lt: anglies dioksido surinkimas, anglies dioksido saugojimas, CCS
  lv: oglekļa uztveršana, CO2 uzglabāšana, CCS
  mt: qbid tal-karbonju, ħżin tal-karbonju
  nl: CO2-afvang, koolstofopslag, CCS, CO2-opslag
  pl: wychwytywanie dwutlenku węgla, składowanie CO2, CCS
  pt: captura de carbono, armazenamento de CO2, sumidouro de carbono, captura de CO2, compensação de carbono
  ro: captarea carbonului, stocarea CO2, CCS
  sk: zachytávanie uhlíka, ukladanie CO2, CCS
  sl: zajemanje ogljika, shranjevanje CO2, CCS
  sv: koldioxidinfångning, koldioxidlagring, kolsänka, CCS, koldioxidinlagring
  see: greenhouse gas, climate neutrality

energy transition:
  bg: енергиен преход
  cs: energetická transformace, přechod na čistou energii
  da: grøn omstilling, energiomstilling
  de: Energiewende, Wärmewende
  el: ενεργειακή μετάβαση, πράσινη μετάβαση
  en: energy transition, green transition
  es: transición energética, transición ecológica
  et: energiapööre, rohepööre
  fi: energiamurros, vihreä siirtymä, energiamurroksen
  fr: transition énergétique, transition écologique, sortie du fossile
  ga: trasdul fuinnimh, aistriú fuinnimh
  hr: energetska tranzicija, zelena tranzicija
  hu: energetikai átállás, energiaátmenet, zöld átállás, energiaátmenetek
  it: transizione energetica, transizione ecologica
  lt: energetikos pertvarka, žaliasis kursas
  lv: enerģētikas pārkārtošana, zaļais kurss
  mt: tranżizzjoni tal-enerġija
  nl: energietransitie
  pl: transformacja energetyczna, zielona transformacja
  pt: transição energética, transição ecológica
  ro: tranziție energetică, tranziție verde
  sk: energetická transformácia, zelená transformácia
  sl: energetski prehod, zeleni prehod
  sv: energiomställning, grön omställning
  see: renewable energy, climate neutrality

energy community:
  bg: енергийна общност, енергийна кооперация
  cs: energetické společenství, sdílení elektřiny, komunitní energetika
  da: energifællesskab, energideling, solcellelaug, vindmøllelaug
  de: Energiegemeinschaft, Bürgerenergie, Mieterstrom, Energy Sharing
  el: ενεργειακή κοινότητα, ενεργειακός συνεταιρισμός
  en: energy community, energy sharing, energy cooperative, community energy
  es: comunidad energética, autoconsumo colectivo
  et: energiaühistu, energiakogukond, energiakogukonna
  fi: energiayhteisö
  fr: communauté d'énergie, autoconsommation collective
  ga: pobal fuinnimh
  hr: energetska zajednica, energetska zadruga
  hu: energiaközösség
  it: comunità energetica, ?CER, autoconsumo collettivo
  lt: energetikos bendrija, energijos bendruomenė, energetinės bendrijos
  lv: energokopiena, enerģijas kopiena
  mt: komunità tal-enerġija
  nl: energiegemeenschap, energiecoöperatie, energiedelen, energiecoöperaties, buurtstroom
  pl: społeczność energetyczna, spółdzielnia energetyczna, klaster energii
  pt: comunidade de energia, autoconsumo coletivo
  ro: comunitate de energie, cooperativă energetică
  sk: energetické spoločenstvo, zdieľanie elektriny
  sl: energetska skupnost, samooskrbna skupnost, energetska zadruga
  sv: energigemenskap, energidelning, solcellsförening
  see: solar power, renewable energy, self-consumption

self-consumption:
  bg: собствено потребление, просюмър
  cs: samovýroba elektřiny, přetoky do sítě
  da: egetforbrug af solstrøm, egenproduktion af strøm, sælge overskudsstrøm, nettoafregning, altansolceller
  de: Eigenverbrauch, Balkonkraftwerk, Prosumer, Einspeisevergütung, Eigenstrom, Balkonsolar
  el: αυτοκατανάλωση, net metering, ενεργειακός συμψηφισμός, net billing, αυτοπαραγωγή
  en: self-consumption, prosumer, net metering, feed-in tariff, sell electricity, sell solar power
  es: autoconsumo, excedentes solares, balance neto, placas solares autoconsumo, compensación de excedentes, vender excedentes
  et: omatarbimine, väiketootja, mikrotootja, omatarbimise
  fi: oma sähköntuotanto, pientuotanto, nettolaskutus, ylijäämäsähkö, parvekepaneeli, pientuotannon, nettolaskutuksen
  fr: autoconsommation, tarif d'achat, injection réseau, autoproduction, vendre son électricité, revente d'électricité
  ga: féintomhaltas, taraif fothaithe, féintomhaltais
  hr: vlastita potrošnja, samoopskrba, neto mjerenje
  hu: saját fogyasztás, háztartási méretű kiserőmű, szaldó, HMKE, visszatáplálás, erkélynapelem
  it: autoconsumo, scambio sul posto, conto energia, vendere energia, autoproduzione, ritiro dedicato
  lt: gaminantis vartotojas, prosumeris
  lv: pašpatēriņš, neto norēķini, mikroģenerācija
  mt: konsum proprju, feed-in tariff
  nl: zelfverbruik, salderen, terugleveren, prosument, eigen stroom, terugleververgoeding, stekkerzonnepaneel
  pl: prosument, autokonsumpcja, net-billing
  pt: autoconsumo, UPAC, venda à rede, vender energia, venda de excedente, painéis para autoconsumo
  ro: prosumator, autoconsum, vânzare energie în rețea
  sk: lokálny zdroj, samospotreba, prosumer
  sl: samooskrba z elektriko, neto meritve, lastna raba, samooskrba, net metering
  sv: egenanvändning, mikroproducent, egenproducerad el, sälja överskottsel, balkongsolceller
  see: solar power, energy community, smart meter

energy poverty:
  bg: енергийна бедност
  cs: energetická chudoba
  da: energifattigdom
  de: Energiearmut, Stromsperre
  el: ενεργειακή φτώχεια
  en: energy poverty, fuel poverty, help with bills, energy bill support
  es: pobreza energética, bono social eléctrico, bono social, ayuda para luz
  et: energiavaesus
  fi: energiaköyhyys, energiaköyhyyden
  fr: précarité énergétique, chèque énergie, aide facture énergie, aide énergie
  ga: bochtaineacht fuinnimh
  hr: energetsko siromaštvo
  hu: energiaszegénység
  it: povertà energetica, bonus energia, bonus bollette, bonus sociale
  lt: energijos nepriteklius, energetinis skurdas
  lv: enerģētiskā nabadzība
  mt: faqar enerġetiku
  nl: energiearmoede
  pl: ubóstwo energetyczne
  pt: pobreza energética, tarifa social de energia, tarifa social, apoio à luz, vale eficiência
  ro: sărăcie energetică, consumator vulnerabil, ajutor pentru facturi, ajutor energie
  sk: energetická chudoba
  sl: energetska revščina
  sv: energifattigdom
  see: poverty, energy price

energy balance:
  bg: енергиен баланс, енергийна статистика
  cs: energetická bilance, energetická statistika
  da: energibalance, energistatistik, energiregnskab
  de: Energiebilanz, Energiestatistik, Primärenergie
  el: ενεργειακό ισοζύγιο, ενεργειακές στατιστικές
  en: energy balance, energy statistics, primary energy
  es: balance energético, estadísticas energéticas, energía primaria
  et: energiabilanss, energiastatistika
  fi: energiatase, energiatilasto
  fr: bilan énergétique, statistiques de l'énergie, énergie primaire
  ga: cothromaíocht fuinnimh, staidreamh fuinnimh
  hr: energetska bilanca, energetska statistika
  hu: energiamérleg, energiastatisztika, energiastatisztikai
  it: bilancio energetico, statistiche energetiche, energia primaria
  lt: energijos balansas, energetikos statistika
  lv: energobilance, enerģētikas statistika
  mt: bilanċ tal-enerġija
  nl: energiebalans, energiestatistiek
  pl: bilans energetyczny, statystyka energii, energia pierwotna
  pt: balanço energético, estatísticas de energia
  ro: balanță energetică, statistica energiei
  sk: energetická bilancia, energetická štatistika
  sl: energetska bilanca, energetska statistika
  sv: energibalans, energistatistik
  see: energy, statistics, energy consumption

energy policy:
  bg: енергийна политика, енергийна стратегия
  cs: energetická politika, energetická koncepce
  da: energipolitik, energiaftale
  de: Energiepolitik, Energiekonzept, Energierecht
  el: ενεργειακή πολιτική, ΕΣΕΚ, εθνικό ενεργειακό σχέδιο
  en: energy policy, energy strategy, energy regulation
  es: política energética, PNIEC
  et: energiapoliitika, energiamajanduse arengukava
  fi: energiapolitiikka, energiastrategia
  fr: politique énergétique, programmation pluriannuelle de l'énergie, PCAET
  ga: beartas fuinnimh
  hr: energetska politika, energetska strategija
  hu: energiapolitika, energiastratégia, energiapolitikai, energiastratégiák
  it: politica energetica, piano energetico, PNIEC
  lt: energetikos politika, energetikos strategija
  lv: enerģētikas politika, enerģētikas stratēģija
  mt: politika tal-enerġija
  nl: energiebeleid, klimaatakkoord
  pl: polityka energetyczna, strategia energetyczna
  pt: política energética, PNEC
  ro: politică energetică, strategie energetică, ANRE
  sk: energetická politika, energetická koncepcia
  sl: energetska politika, energetski koncept, NEPN
  sv: energipolitik, energistrategi, energiplan
  see: energy transition, legislation

energy subsidy:
  bg: субсидии за енергийна ефективност, помощи за енергия, субсидия за фотоволтаик, безплатно саниране
  cs: dotace na fotovoltaiku, Nová zelená úsporám, NZÚ, kotlíkové dotace
  da: tilskud til varmepumpe, energitilskud, bygningspuljen, varmepumpepuljen, tilskud til solceller
  de: Energieförderung, Heizungsförderung, Solarförderung, KfW-Förderung, BAFA
  el: επιδότηση ενέργειας, Εξοικονομώ, επιδότηση ρεύματος, Εξοικονομώ κατ' οίκον, επίδομα θέρμανσης, επιδότηση φωτοβολταϊκών
  en: energy subsidy, energy grant, heating grant, solar grant, insulation grant, heat pump grant
  es: ayudas a la eficiencia energética, subvenciones placas solares, ayudas placas solares, subvención calefacción, plan renove
  et: energiatoetus, renoveerimistoetus, KredEx toetus, elektritoetus, energiatoetused, renoveerimistoetused, elektritoetused
  fi: energiatuki, energia-avustus, lämpöpumpputuki, öljylämmityksen tuki, sähkötuki, energiatuen, energia-avustuksen
  fr: aides à la rénovation énergétique, MaPrimeRénov', certificats d'économies d'énergie, aide isolation, prime énergie, CEE, aide chauffage
  ga: deontas fuinnimh, deontais SEAI, deontais fuinnimh, deontas painéal gréine
  hr: poticaji za energetsku obnovu, sufinanciranje solarnih panela, poticaji za solare, FZOEU, sufinanciranje energetske obnove
  hu: energetikai támogatás, napelem támogatás, otthonfelújítási támogatás, napelem pályázat, fűtéskorszerűsítési pályázat, otthonfelújítás
  it: ecobonus, incentivi energetici, conto termico, superbonus, bonus casa, incentivi fotovoltaico, bonus caldaia
  lt: energijos subsidijos, parama saulės elektrinėms, APVA, parama šildymui, kompensacija šildymui
  lv: atbalsts energoefektivitātei, atbalsts saules paneļiem, ALTUM atbalsts, pabalsts apkurei
  mt: għotja għall-pannelli solari, skema tal-enerġija, skema tal-pannelli solari, għotjiet tal-enerġija
  nl: energiesubsidie, ISDE, SDE++, isolatiesubsidie, subsidie zonnepanelen, subsidie warmtepomp, premie isolatie
  pl: dotacje na fotowoltaikę, Czyste Powietrze, Mój Prąd, dotacja na piec
  pt: apoios à eficiência energética, incentivos energéticos, apoio painéis solares, Fundo Ambiental
  ro: Casa Verde, subvenții pentru energie, ajutor pentru încălzire, Casa Verde Fotovoltaice, voucher energie, AFM
  sk: dotácie na fotovoltiku, Zelená domácnostiam
  sl: subvencije za energetsko prenovo, Eko sklad, subvencija za elektrarno, subvencija za fasado
  sv: energibidrag, stöd för solceller, grön teknik avdrag, elstöd, solcellsbidrag, bidrag värmepump
  see: subsidy, energy efficiency, solar power

energy company:
  bg: енергийна компания, електроразпределително дружество, ЕВН, ЧЕЗ, Електрохолд, Енерго-Про
  cs: energetická společnost, energetická firma, ČEZ, E.ON
  da: energiselskab, forsyningsselskab, forsyningsvirksomhed, Ørsted
  de: Energieversorger, Energieunternehmen, Energiekonzern
  el: εταιρεία ενέργειας, ΔΕΗ, πάροχος ενέργειας, ενεργειακή εταιρεία
  en: energy company, utility company, municipal utility, power company, utilities
  es: empresa energética, compañía eléctrica, empresa de servicios públicos, Iberdrola, Endesa, ?eléctricas
  et: energiaettevõte, energiafirma, Eesti Energia
  fi: energiayhtiö, sähkölaitos, Fortum, sähkölaitoksen
  fr: entreprise d'énergie, énergéticien, régie d'électricité
  ga: comhlacht fuinnimh, fóntas, fóntais
  hr: energetska tvrtka, elektroprivreda, HEP, elektra
  hu: energetikai vállalat, közműszolgáltató, MVM, energiacég
  it: azienda energetica, multiutility, ?municipalizzata, società energetica, Enel, gestore energia
  lt: energetikos įmonė, komunalinių paslaugų įmonė, Ignitis grupė
  lv: energouzņēmums, komunālo pakalpojumu uzņēmums
  mt: kumpanija tal-enerġija, Enemalta
  nl: energiebedrijf, nutsbedrijf, stroomleverancier, energiemaatschappij, energiebedrijven, nutsbedrijven
  pl: przedsiębiorstwo energetyczne, zakład energetyczny, PGE, Tauron, ?Enea
  pt: empresa de energia, empresa de serviços públicos, Galp, Endesa, elétricas
  ro: companie de energie, companie de utilități, Enel
  sk: energetická spoločnosť, energetický podnik, ZSE, SSE, VSE
  sl: energetsko podjetje, elektropodjetje, Gen-I, Petrol, ECE, elektropodjetij
  sv: energibolag, elbolag, kommunalt energibolag, elbolaget, energiföretag, Vattenfall
  see: energy tariff, electricity grid

cross-border electricity:
  bg: внос на електроенергия, износ на електроенергия
  cs: dovoz elektřiny, vývoz elektřiny, přeshraniční toky
  da: eludveksling, udlandsforbindelser, elimport
  de: Stromaustausch, Stromimport, Stromexport, Interkonnektor, Stromhandel mit Ausland
  el: διασύνδεση ηλεκτρικής ενέργειας, εισαγωγές ρεύματος
  en: cross-border electricity, interconnector, electricity import, electricity export
  es: interconexión eléctrica, intercambio eléctrico internacional
  et: elektri import, elektri eksport, ühendusvõimsus, Estlink
  fi: sähkön tuonti, sähkön vienti, rajasiirtoyhteys, rajasiirtoyhteyden
  fr: interconnexion électrique, échanges transfrontaliers d'électricité
  ga: idirnascaire leictreachais
  hr: prekogranična razmjena električne energije, uvoz električne energije
  hu: határkeresztező kapacitás, áramimport, áramimportok
  it: interconnessione elettrica, importazione di energia elettrica
  lt: elektros jungtis, elektros importas, tarpsisteminė jungtis, elektros jungčių
  lv: starpsavienojums, elektrības imports, elektrības eksports
  mt: interkonnettur, importazzjoni tal-elettriku
  nl: interconnector, stroomimport, stroomuitwisseling
  pl: połączenie transgraniczne, import energii, wymiana międzysystemowa
  pt: interligação elétrica, importação de eletricidade
  ro: interconexiune electrică, import de energie
  sk: cezhraničná výmena elektriny, dovoz elektriny
  sl: čezmejna izmenjava elektrike, uvoz elektrike
  sv: elimport, elexport, utlandsförbindelse el
  see: electricity market, electricity grid

energy security:
  bg: енергийна сигурност, газови запаси
  cs: energetická bezpečnost, zásoby plynu
  da: forsyningssikkerhed, gaslagre
  de: Versorgungssicherheit, Gasspeicherfüllstand, Energiekrise
  el: ενεργειακή ασφάλεια, ασφάλεια εφοδιασμού
  en: energy security, security of supply, energy crisis
  es: seguridad energética, seguridad de suministro, crisis energética
  et: energiajulgeolek, varustuskindlus, energiakriis, energiakriisi
  fi: energiaturvallisuus, toimitusvarmuus, energiakriisi, energiaturvallisuuden, toimitusvarmuuden
  fr: sécurité d'approvisionnement énergétique, crise énergétique
  ga: slándáil fuinnimh, slándáil soláthair
  hr: energetska sigurnost, sigurnost opskrbe
  hu: energiabiztonság, ellátásbiztonság
  it: sicurezza energetica, sicurezza degli approvvigionamenti, crisi energetica
  lt: energetinis saugumas, tiekimo saugumas
  lv: energodrošība, piegādes drošība
  mt: sigurtà enerġetika, sigurtà tal-provvista
  nl: leveringszekerheid, energiezekerheid, energiecrisis
  pl: bezpieczeństwo energetyczne, bezpieczeństwo dostaw
  pt: segurança energética, segurança do abastecimento energético
  ro: securitate energetică, criză energetică
  sk: energetická bezpečnosť, bezpečnosť dodávok
  sl: energetska varnost, zanesljivost oskrbe
  sv: energisäkerhet, försörjningstrygghet, energikris
  see: energy policy, natural gas, critical infrastructure

energy data:
  bg: енергийни данни, данни за потреблението
  cs: energetická data, datové centrum elektroenergetiky
  da: energidata, forbrugsdata
  de: Energiedaten, Energiedatenraum, Smart-Meter-Daten, ?Verbrauchsdaten
  el: ενεργειακά δεδομένα, δεδομένα μετρήσεων
  en: energy data, energy data hub, energy data space, consumption data
  es: datos energéticos, Datadis, espacio de datos de energía
  et: energiaandmed, Estfeed, tarbimisandmed
  fi: energiadata, Datahub, energiatiedot
  fr: données énergétiques, données de consommation d'énergie
  ga: sonraí fuinnimh
  hr: energetski podaci, podaci o potrošnji energije
  hu: energiaadatok, fogyasztási adatok
  it: dati energetici, dati di consumo energetico
  lt: energetikos duomenys, energijos vartojimo duomenys
  lv: enerģētikas dati, patēriņa dati
  mt: data dwar l-enerġija
  nl: energiedata, ?meetdata, ?verbruiksgegevens
  pl: dane energetyczne, CSIRE, dane o zużyciu energii
  pt: dados energéticos, dados de consumo de energia
  ro: date energetice, date de consum
  sk: energetické dáta, energetické dátové centrum
  sl: energetski podatki, podatki o porabi
  sv: energidata, mätvärden, förbrukningsdata
  see: energy, smart meter, electricity consumption

offshore wind:
  bg: офшорна вятърна енергия, вятърен парк в морето
  cs: větrné elektrárny na moři
  da: havvind, havvindmøller
  de: Offshore-Windpark, Offshore-Wind, Windkraft auf See
  el: υπεράκτια αιολικά, θαλάσσια αιολικά πάρκα
  en: offshore wind, offshore wind farm
  es: eólica marina, parque eólico marino, eólica offshore, eólica flotante
  et: meretuulepark, avamere tuulepark, meretuulepargi
  fi: merituulivoima, merituulipuisto
  fr: éolien en mer, parc éolien offshore, éolien offshore
  ga: gaoth amach ón gcósta
  hr: vjetroelektrane na moru, odobalni vjetar
  hu: tengeri szélerőmű
  it: eolico offshore, eolico in mare, parco eolico marino
  lt: jūrinis vėjas, jūrinis vėjo parkas
  lv: atkrastes vēja parks, jūras vēja enerģija
  mt: riħ lil hinn mill-kosta, offshore wind
  nl: windpark op zee, wind op zee, offshore wind
  pl: morska energetyka wiatrowa, morska farma wiatrowa
  pt: eólica offshore, parque eólico no mar, eólica no mar
  ro: energie eoliană offshore, parc eolian în mare
  sk: veterné elektrárne na mori
  sl: vetrne elektrarne na morju
  sv: havsbaserad vindkraft, havsvind
  see: wind power, marine environment

ocean energy:
  bg: енергия от вълни, приливна енергия
  cs: energie moře, přílivová elektrárna, přílivových elektráren
  da: bølgeenergi, tidevandsenergi
  de: Meeresenergie, Gezeitenkraftwerk, Wellenenergie
  el: κυματική ενέργεια, παλιρροϊκή ενέργεια
  en: ocean energy, tidal energy, wave energy
  es: energía marina, energía mareomotriz, energía undimotriz
  et: laineenergia, mereenergia
  fi: aaltoenergia, merienergia, vuorovesienergia
  fr: énergies marines, énergie marémotrice, énergie des vagues
  ga: fuinneamh aigéin, fuinneamh taoide, fuinneamh tonnta
  hr: energija mora, energija valova, energija plime
  hu: tengeri energia, árapály-erőmű, hullámenergia, árapály-erőművek, hullámenergiák
  it: energia marina, energia mareomotrice, energia dal moto ondoso
  lt: vandenyno energija, bangų energija
  lv: okeāna enerģija, viļņu enerģija, paisuma enerģija
  mt: enerġija tal-oċeani, enerġija tal-mewġ
  nl: energie uit water, getijdenenergie, golfenergie
  pl: energia oceaniczna, energia pływów, energia fal
  pt: energia dos oceanos, energia das ondas, energia das marés
  ro: energia oceanelor, energia valurilor, energia mareelor
  sk: energia oceánov, prílivová energia
  sl: energija morja, energija valov, energija plimovanja
  sv: havsenergi, vågkraft, tidvattenkraft
  see: renewable energy, sea level

biofuel:
  bg: биогорива, биодизел, биоетанол
  cs: biopaliva, bionafta, bioetanol
  da: biobrændstof, biodiesel, bioethanol
  de: Biokraftstoff, Biodiesel, Bioethanol, E-Fuels
  el: βιοκαύσιμα, βιοντίζελ
  en: biofuel, biodiesel, bioethanol, e-fuels
  es: biocombustible, biodiésel, bioetanol, combustibles sintéticos, biocarburante
  et: biokütus, biodiisel, bioetanool, biokütused
  fi: biopolttoaine, biodiesel, bioetanoli, sähköpolttoaine
  fr: biocarburant, biodiesel, bioéthanol, carburants de synthèse, éthanol, E85
  ga: bithbhreosla, bithdhíosal, bitheatánól
  hr: biogoriva, biodizel, bioetanol
  hu: bioüzemanyag, biodízel, bioetanol
  it: biocarburante, biodiesel, bioetanolo, biocombustibile
  lt: biodegalai, biodyzelinas, bioetanolis
  lv: biodegviela, biodīzeļdegviela, bioetanols
  mt: bijofjuwil, bijodiżil
  nl: biobrandstof, biodiesel, bio-ethanol
  pl: biopaliwo, biodiesel, bioetanol
  pt: biocombustível, biodiesel, bioetanol, biocombustíveis, biocarburante
  ro: biocombustibil, biomotorină, bioetanol, biodiesel
  sk: biopalivo, bionafta, bioetanol
  sl: biogorivo, biodizel, bioetanol
  sv: biodrivmedel, biodiesel, bioetanol, elektrobränsle
  see: bioenergy, petrol station

firewood:
  bg: дърва за огрев, брикети
  cs: palivové dřevo, palivové dříví, dřevo na topení, brikety
  da: brænde, træflis, brændeflis, kævler, pejsebrænde
  de: Brennholz, Hackschnitzel, Holzheizung, Kaminholz, Holz zum Heizen
  el: καυσόξυλα, ξύλα για τζάκι
  en: firewood, wood chips, wood fuel, logs for fire, fire wood, pellets
  es: leña, astillas de madera, pellet, leña de encina, comprar leña
  et: küttepuud, hakkpuit, halupuud, puubrikett, hakkpuidu
  fi: polttopuu, hake, klapi, hakkeen, klapin
  fr: bois de chauffage, bois énergie, plaquettes forestières, granulés de bois, bûches
  ga: connadh, brosna, adhmad tine
  hr: ogrjevno drvo, drva za ogrjev, drvna sječka, briketi
  hu: tűzifa, faapríték, tüzelő, hasított fa, tűzifavásárlás
  it: legna da ardere, cippato, pellet di legna, legna per stufa, legna
  lt: malkos, medienos skiedra, briketai
  lv: malka, šķelda
  mt: ħatab għan-nar
  nl: brandhout, haardhout, houtsnippers, kachelhout, stookhout
  pl: drewno opałowe, zrębka, drewno kominkowe, drewno na opał, opał
  pt: lenha, estilha, pellet, comprar lenha, pellets de madeira
  ro: lemne de foc, peleți lemn, brichete
  sk: palivové drevo, drevná štiepka, drevo na kúrenie, brikety, drevných štiepok
  sl: drva za kurjavo, lesni sekanci, drva, briketi
  sv: brännved, flis, ?ved, vedklyv, köpa ved
  see: bioenergy, heating, forest

degree days:
  bg: денградуси
  cs: denostupně
  da: graddage
  de: Gradtagszahl, Heizgradtage
  el: βαθμοημέρες
  en: degree days, heating degree days, cooling degree days
  es: grados día, grados-día de calefacción
  et: kraadpäevad
  fi: lämmitystarveluku, astepäiväluku, lämmitystarveluvun, astepäiväluvun
  fr: degrés-jours, degrés-jours unifiés, DJU
  ga: céimlaethanta téimh
  hr: stupanj-dan, stupanj-dani grijanja
  hu: fűtési napfok, hőfokhíd, hőfokhidak
  it: gradi giorno
  lt: dienolaipsniai
  lv: grāddienas
  mt: degree days
  nl: graaddagen
  pl: stopniodni
  pt: graus-dia
  ro: grade-zile
  sk: dennostupne
  sl: temperaturni primanjkljaj, stopinjski dnevi
  sv: graddagar
  see: heating, temperature, energy consumption

uninterruptible power supply:
  bg: аварийно захранване, генератор, UPS, агрегат, генератор за ток
  cs: záložní zdroj, UPS, dieselagregát, elektrocentrála, agregát, agregátu
  da: nødstrøm, UPS, nødgenerator, generator, nødstrømsanlæg, dieselgenerator
  de: Notstrom, USV, Notstromaggregat, unterbrechungsfreie Stromversorgung, Notstromversorgung, Stromgenerator, Generator
  el: αδιάλειπτη παροχή ισχύος, ηλεκτρογεννήτρια, UPS, γεννήτρια, γεννήτριες
  en: uninterruptible power supply, UPS, backup power, emergency generator, backup generator, diesel generator
  es: sistema de alimentación ininterrumpida, SAI, grupo electrógeno, UPS, ?generador, ?generadores
  et: katkematu toide, UPS, elektrigeneraator, varutoide, generaator
  fi: varavoima, UPS, aggregaatti, häiriötön sähkönsyöttö, generaattori, varavirta, varavoimakone
  fr: onduleur, alimentation sans interruption, groupe électrogène, alimentation de secours, ?générateur
  ga: soláthar cumhachta dobhriste, gineadóir, gineadóirí, gineadóra
  hr: besprekidno napajanje, UPS, agregat, generator struje
  hu: szünetmentes tápegység, UPS, áramfejlesztő, tartalék áramforrás, aggregátor, generátor, szünetmentes
  it: gruppo di continuità, UPS, gruppo elettrogeno, ?generatore, generatore di corrente
  lt: nepertraukiamo maitinimo šaltinis, UPS, elektros generatorius, generatorius
  lv: nepārtrauktās barošanas avots, UPS, elektroģenerators, ģenerators
  mt: provvista tal-enerġija mingħajr interruzzjoni, ġeneratur, UPS, generators, generator
  nl: noodstroomvoorziening, UPS, noodaggregaat, noodstroom, ?aggregaat, generator
  pl: zasilanie awaryjne, UPS, agregat prądotwórczy, ?agregat
  pt: fonte de alimentação ininterrupta, UPS, grupo gerador, gerador, nobreak
  ro: sursă neîntreruptibilă, UPS, generator electric, ?generator, generator de curent
  sk: záložný zdroj, UPS, elektrocentrála, generátor prúdu, agregát
  sl: neprekinjeno napajanje, UPS, agregat, generator, diesel agregat
  sv: reservkraft, avbrottsfri kraft, UPS, reservelverk, elverk för reservkraft, generator, dieselaggregat
  see: power outage, battery, data centre

energy research:
  bg: енергийни изследвания, термоядрен синтез
  cs: energetický výzkum, jaderná fúze
  da: energiforskning, fusionsenergi
  de: Energieforschung, Kernfusion, Energietechnik
  el: ενεργειακή έρευνα, πυρηνική σύντηξη
  en: energy research, nuclear fusion, energy technology
  es: investigación energética, fusión nuclear
  et: energiauuringud, tuumasüntees
  fi: energiatutkimus, fuusioenergia, energiatutkimuksen, ydinfuusio
  fr: recherche énergétique, fusion nucléaire
  ga: taighde fuinnimh, comhleá núicléach
  hr: energetska istraživanja, nuklearna fuzija
  hu: energetikai kutatás, magfúzió
  it: ricerca energetica, fusione nucleare
  lt: energetikos tyrimai, branduolių sintezė
  lv: enerģētikas pētījumi, kodolsintēze
  mt: riċerka dwar l-enerġija, fużjoni nukleari
  nl: energieonderzoek, kernfusie
  pl: badania energetyczne, fuzja jądrowa
  pt: investigação em energia, fusão nuclear
  ro: cercetare energetică, fuziune nucleară
  sk: energetický výskum, jadrová fúzia
  sl: energetske raziskave, jedrska fuzija
  sv: energiforskning, fusionsenergi
  see: energy, research

energy model:
  bg: енергиен модел, енергийни сценарии
  cs: energetický model, energetické scénáře
  da: energimodel, energisystemmodel
  de: Energiesystemmodell, Energieszenario, Energiesystemanalyse
  el: ενεργειακό μοντέλο, ενεργειακά σενάρια
  en: energy model, energy scenario, energy system modelling
  es: modelo energético, escenario energético, simulación energética
  et: energiamudel, energiastsenaarium, energiamudeli
  fi: energiajärjestelmämalli, energiaskenaario
  fr: modèle énergétique, scénario énergétique, simulation énergétique
  ga: samhail fuinnimh
  hr: energetski model, energetski scenarij
  hu: energiamodell, energiarendszer-modellezés
  it: modello energetico, scenario energetico
  lt: energetikos modelis, energetikos scenarijai
  lv: enerģētikas modelis, enerģētikas scenārijs
  mt: mudell tal-enerġija
  nl: energiemodel, energiescenario
  pl: model energetyczny, scenariusz energetyczny
  pt: modelo energético, cenário energético
  ro: model energetic, scenariu energetic
  sk: energetický model, energetický scenár
  sl: energetski model, energetski scenarij
  sv: energisystemmodell, energiscenario
  see: energy forecast, climate model

energy advice:
  bg: енергийни съвети, енергиен консултант
  cs: energetické poradenství, energetický specialista
  da: energirådgivning, energikonsulent, spare energi råd, energivejleder
  de: Energieberatung, Energieberater, Energiespartipps
  el: ενεργειακός σύμβουλος, ενεργειακές συμβουλές
  en: energy advice, energy consultant, energy advisor
  es: asesoramiento energético, consultor energético
  et: energianõustamine, energiakonsultant, energianõustamise, energiakonsultandi
  fi: energianeuvonta
  fr: conseil en énergie, conseiller France Rénov', espace conseil énergie
  ga: comhairle fuinnimh
  hr: energetsko savjetovanje
  hu: energetikai tanácsadás, energetikus
  it: consulenza energetica, sportello energia, esperto energetico
  lt: energetikos konsultacijos, energijos taupymo konsultacijos
  lv: energokonsultants, konsultācijas energoefektivitātē
  mt: pariri dwar l-enerġija
  nl: energieadvies, energiecoach, energieloket, energieadviseur, bespaartips
  pl: doradztwo energetyczne, doradca energetyczny
  pt: aconselhamento energético, balcão da energia
  ro: consultanță energetică
  sk: energetické poradenstvo
  sl: energetsko svetovanje, ENSVET
  sv: energirådgivning, energi- och klimatrådgivning, energirådgivare, spartips el
  see: energy efficiency, insulation

electrical installation:
  bg: електрическа инсталация, ел инсталация, контакт за ток
  cs: elektroinstalace, revize elektro, elektrické instalace, zásuvka, elektřina v domě, zásuvek
  da: elinstallation, stikkontakt, eltavle, elarbejde
  de: Elektroinstallation, Hausanschluss, Steckdose, Stromanschluss, Elektroinstallateur
  el: ηλεκτρική εγκατάσταση, ηλεκτρολογικές εγκαταστάσεις
  en: electrical installation, wiring, sockets, fuse box
  es: instalación eléctrica, boletín eléctrico, instalaciones eléctricas, enchufe, cuadro eléctrico
  et: elektripaigaldis, elektritööd, elektriprojekt, elektripaigaldised, elektriprojekti
  fi: sähköasennus, pistorasia, sähköliittymä, sähkötyöt, sähköasennuksen
  fr: installation électrique, Consuel, tableau électrique, prises électriques, mise aux normes
  ga: suiteáil leictreach, leictreoirí, sreangú tí
  hr: električna instalacija, utičnica, elektrika u kući
  hu: villanyszerelés, konnektor, áram bekötése
  it: impianto elettrico, quadro elettrico, presa di corrente
  lt: elektros instaliacija, elektriko paslaugos, elektros darbai, elektros instaliavimas
  lv: elektroinstalācija, elektromontāža, elektriķa pakalpojumi, elektrodarbi
  mt: installazzjoni elettrika, wiring, xogħol tal-elettriku
  nl: elektrische installatie, huisaansluiting, stopcontact, stroomaansluiting, meterkast
  pl: instalacja elektryczna, gniazdko, gniazdek
  pt: instalação elétrica, instalações elétricas, quadro elétrico, tomadas elétricas
  ro: instalație electrică, instalații electrice, tablou electric, ?prize, siguranțe electrice
  sk: elektroinštalácia, zásuvka, elektroinštalácií, zásuviek
  sl: električna napeljava, elektroinštalacije, elektrika v hiši, vtičnica
  sv: elinstallation, eluttag, elanslutning, eljobb
  see: electricity, craftsman

inverter:
  bg: инвертор
  cs: střídač, měnič napětí, měnič
  da: inverter, vekselretter
  de: Wechselrichter, Solarmodul, Solarpanel
  el: αντιστροφέας, μετατροπέας ισχύος, inverter, ινβέρτερ
  en: inverter, solar module, power electronics
  es: inversor solar, módulo fotovoltaico, inversor fotovoltaico
  et: inverter, vaheldi
  fi: invertteri, vaihtosuuntaaja
  fr: onduleur solaire, module photovoltaïque, micro-onduleur
  ga: inbhéartóir, inbhéartóirí, inbhéartóra
  hr: izmjenjivač, inverter
  hu: inverter, napelem modul
  it: inverter fotovoltaico, modulo fotovoltaico, inverter
  lt: inverteris, saulės modulis, inverteriai, keitiklis
  lv: invertors
  mt: inverter
  nl: omvormer, zonnepaneelmodule
  pl: falownik, inwerter
  pt: inversor solar, módulo fotovoltaico, ?inversor
  ro: invertor solar, invertor, invertoare, invertor fotovoltaic
  sk: striedač, menič napätia, menič
  sl: razsmernik, inverter
  sv: växelriktare, solcellsmodul, solcellsväxelriktare
  see: solar power, electronics

microgrid:
  bg: микромрежа, автономно захранване
  cs: mikrosíť, ostrovní systém
  da: mikronet, ødrift
  de: Microgrid, Inselnetz, Arealnetz
  el: μικροδίκτυο
  en: microgrid, off-grid power, island grid
  es: microrred, sistema aislado
  et: mikrovõrk, mikrovõrgu
  fi: mikroverkko, saarekekäyttö
  fr: micro-réseau, site isolé, réseau autonome
  ga: micreangach
  hr: mikromreža, otočni sustav napajanja
  hu: mikrohálózat, szigetüzem, mikrohálózatok, szigetüzemek
  it: microrete, impianto a isola
  lt: mikrotinklas
  lv: mikrotīkls, autonoma elektroapgāde
  mt: mikrogrilja
  nl: microgrid, off-grid, eilandnet
  pl: mikrosieć, instalacja off-grid
  pt: microrrede
  ro: microrețea, sistem off-grid
  sk: mikrosieť, ostrovný systém
  sl: mikroomrežje, otočni sistem
  sv: mikronät, ödrift, off-grid
  see: smart grid, energy storage

energy performance contracting:
  bg: бели сертификати, енергоспестяващи договори
  cs: energetické služby se zárukou, EPC projekt
  da: energispareordning, energitjenester
  de: Energie-Contracting, Einsparcontracting, Energiedienstleistung
  el: λευκά πιστοποιητικά, συμβάσεις ενεργειακής απόδοσης
  en: energy performance contracting, white certificates, energy services company
  es: certificados de ahorro energético, empresa de servicios energéticos
  et: energiateenus, ESCO, energiateenused
  fi: energiapalvelu, ESCO-hanke
  fr: contrat de performance énergétique, services énergétiques
  ga: conradh feidhmíochta fuinnimh, ESCO
  hr: ugovor o energetskom učinku, ESCO
  hu: energiahatékonysági kötelezettségi rendszer, EKR, ESCO
  it: certificati bianchi, contratto EPC, ESCO
  lt: energijos taupymo paslaugos, ESCO
  lv: energoefektivitātes pakalpojumi, ESKO
  mt: servizzi tal-enerġija, ESCO
  nl: energieprestatiecontract, ESCO
  pl: białe certyfikaty, umowa o poprawę efektywności, ESCO
  pt: contrato de desempenho energético, empresa de serviços energéticos
  ro: contract de performanță energetică, ESCO
  sk: garantovaná energetická služba, GES
  sl: energetsko pogodbeništvo, ESCO
  sv: energitjänster, EPC-projekt
  see: energy efficiency, energy management

hydrogen infrastructure:
  bg: водородна инфраструктура, електролизьор
  cs: vodíková infrastruktura, elektrolyzér
  da: brintinfrastruktur, brintrør, elektrolyseanlæg
  de: Wasserstoffnetz, Wasserstoffkernnetz, Elektrolyseur
  el: υποδομή υδρογόνου, ηλεκτρολύτης
  en: hydrogen infrastructure, hydrogen network, electrolyser, hydrogen valley
  es: infraestructura de hidrógeno, red de hidrógeno, electrolizador
  et: vesinikutaristu, elektrolüüser
  fi: vetyinfrastruktuuri, vetyverkko, elektrolyyseri
  fr: infrastructure hydrogène, électrolyseur, réseau hydrogène
  ga: bonneagar hidrigine
  hr: infrastruktura za vodik, elektrolizator
  hu: hidrogén-infrastruktúra, elektrolizáló, hidrogén-infrastruktúrai
  it: infrastruttura per l'idrogeno, elettrolizzatore
  lt: vandenilio infrastruktūra, elektrolizeris
  lv: ūdeņraža infrastruktūra, elektrolīzers
  mt: infrastruttura tal-idroġenu
  nl: waterstofnetwerk, waterstofinfrastructuur, elektrolyser
  pl: infrastruktura wodorowa, elektrolizer, dolina wodorowa
  pt: infraestrutura de hidrogénio, eletrolisador
  ro: infrastructură pentru hidrogen, electrolizor
  sk: vodíková infraštruktúra, elektrolyzér
  sl: vodikova infrastruktura, elektrolizer
  sv: vätgasinfrastruktur, elektrolysör
  see: hydrogen, gas network

heating cost billing:
  bg: топломер, топлинно счетоводство, сметка за парно
  cs: rozúčtování tepla, měřič tepla, kalorimetr
  da: varmeregnskab, varmemåler
  de: Heizkostenabrechnung, Wärmezähler, Heizkostenverteiler
  el: κατανομή δαπανών θέρμανσης, θερμιδομετρητής, κοινόχρηστα θέρμανσης
  en: heating cost billing, heat meter, heat cost allocator
  es: repartidor de costes de calefacción, contador de calor
  et: soojusarvesti, küttekulude jaotus
  fi: lämpömäärämittari, lämmityskustannusten jako
  fr: répartition des frais de chauffage, compteur de chaleur, répartiteur de chauffage
  ga: méadar teasa
  hr: razdjelnik topline, toplinsko brojilo, obračun topline
  hu: hőmennyiségmérő, fűtési költségmegosztó
  it: ripartizione spese riscaldamento, contabilizzatore di calore
  lt: šilumos skaitiklis, šildymo sąskaita, daliklis
  lv: siltuma skaitītājs, alokators, apkures rēķins
  mt: miter tas-sħana
  nl: warmtemeter, stookkostenverdeling
  pl: podzielnik ciepła, ciepłomierz, rozliczenie ogrzewania
  pt: repartidor de custos de aquecimento, contador de calor
  ro: repartitor de căldură, contor de energie termică
  sk: rozpočítanie tepla, merač tepla
  sl: delilnik stroškov ogrevanja, toplotni števec, kalorimeter
  sv: värmemätare, individuell mätning och debitering
  see: heating, energy price, smart meter

liquefied petroleum gas:
  bg: пропан-бутан, газова бутилка, LPG, автогаз, газ пропан бутан
  cs: LPG, propan-butan, plynová lahev, autoplyn
  da: flaskegas, LPG, autogas, gasflaske, propan, campinggas
  de: Flüssiggas, Propangas, Gasflasche, Autogas, LPG, Campinggas
  el: υγραέριο, προπάνιο, LPG, φιάλη υγραερίου, βουτάνιο
  en: liquefied petroleum gas, LPG, propane, gas cylinder, butane, gas bottle
  es: gas licuado, GLP, butano, bombona, bombona de butano, propano
  et: vedelgaas, propaan, gaasiballoon, vedelgaasi
  fi: nestekaasu, propaani, kaasupullo, retkikaasu
  fr: gaz de pétrole liquéfié, propane, bouteille de gaz, butane
  ga: gás peitriliam leachtaithe, própán, própáin
  hr: ukapljeni naftni plin, UNP, plinska boca, autoplin, LPG, butan
  hu: PB-gáz, autógáz, gázpalack, gázpalackcsere, propán, gázpalackcserék
  it: gas di petrolio liquefatto, bombola di gas, propano, butano
  lt: suskystintos naftos dujos, SND, dujų balionas
  lv: sašķidrinātā naftas gāze, propāns, gāzes balons, sašķidrinātā gāze
  mt: LPG, ċilindru tal-gass, gass taċ-ċilindru
  nl: lpg, propaan, gasfles, butaan, campinggas
  pl: gaz płynny, LPG, butla gazowa, butla z gazem, autogaz
  pt: gás de petróleo liquefeito, botija de gás, gás butano, propano
  ro: gaz petrolier lichefiat, butelie de gaz, butelii, propan
  sk: LPG, propán-bután, plynová fľaša, autoplyn
  sl: utekočinjen naftni plin, UNP, plinska jeklenka, avtoplin, LPG, plin v jeklenki
  sv: gasol, gasolflaska, fordonsgas, propan, campinggas
  see: natural gas, oil

chimney sweep:
  bg: коминочистач, комин, почистване на комин
  cs: kominík, komín, revize komína, vyčištění komína, kominíci
  da: skorstensfejer, skorsten, skorstensfejning
  de: Schornsteinfeger, Kaminkehrer, Schornstein, Kehrbezirk, Rauchfangkehrer
  el: καπνοδοχοκαθαριστής, καμινάδα, καθαρισμός καμινάδας
  en: chimney sweep, chimney, flue inspection, chimney cleaning
  es: deshollinador, limpieza de chimeneas
  et: korstnapühkija, korsten, korstnapühkimine, korstnapühkimise
  fi: nuohooja, nuohous, savupiippu, nuohota, hormi, nuohouksen
  fr: ramoneur, ramonage, ramonage cheminée
  ga: glantóir simléar
  hr: dimnjačar, dimnjak, čišćenje dimnjaka, dimnjaci
  hu: kéményseprő, ?kémény, kéményseprés
  it: spazzacamino, canna fumaria, pulizia canna fumaria
  lt: kaminkrėtys, kaminas, kaminkrėčio
  lv: skursteņslauķis, skurstenis
  mt: tindif taċ-ċmieni
  nl: schoorsteenveger, schoorsteen, schoorsteen vegen, schouwveger
  pl: kominiarz, komin, czyszczenie komina
  pt: limpa-chaminés, chaminé, limpeza de chaminés
  ro: coșar, coș de fum, curățare coșuri, hornar
  sk: kominár, komín, čistenie komína
  sl: dimnikar, dimnikarska služba, dimnik
  sv: skorstensfejare, sotare, skorsten, sotning
  see: boiler, firewood

thermography:
  bg: термография, термовизионно заснемане, термокамера
  cs: termovize, termovizní snímkování, termokamera
  da: termografi, termisk luftfoto
  de: Thermografie, Wärmebild, Thermalbefliegung
  el: θερμογραφία
  en: thermography, thermal image, thermal imaging
  es: termografía, imagen térmica
  et: termograafia, termopilt, termopildi, termopilte
  fi: lämpökuvaus, lämpökamera, lämpökuvauksen
  fr: thermographie, image thermique, thermographie aérienne
  ga: teirmeagrafaíocht, íomhá theirmeach, teirmeagrafaíochta
  hr: termografija, termovizija, termovizijska kamera
  hu: termográfia, hőkamera, termográfiai, hőkamerák
  it: termografia, immagine termica
  lt: termografija, termovizija
  lv: termogrāfija, termokamera
  mt: termografija
  nl: thermografie, warmtebeeld, warmtescan
  pl: termowizja, termografia, kamera termowizyjna
  pt: termografia, imagem térmica
  ro: termografie, termoviziune
  sk: termovízia, termografia, termokamera, termovízií
  sl: termografija, toplotna slika, termokamera, termovizija
  sv: termografering, värmekamera, termografi
  see: insulation, aerial photo, heating

wind atlas:
  bg: ветрови атлас, вятърен потенциал
  cs: větrný atlas, větrný potenciál, větrná mapa
  da: vindatlas, vindressourcer
  de: Windatlas, Windpotenzial, Windvorranggebiet
  el: αιολικό δυναμικό, αιολικός χάρτης
  en: wind atlas, wind resource map, wind potential
  es: atlas eólico, potencial eólico, recurso eólico
  et: tuuleatlas, tuuleressurss
  fi: tuuliatlas, tuulivoimapotentiaali, tuuliatlaksen
  fr: atlas éolien, gisement éolien, potentiel éolien
  ga: atlas gaoithe
  hr: atlas vjetra, potencijal vjetra
  hu: széltérkép, szélenergia-potenciál
  it: atlante eolico, potenziale eolico
  lt: vėjų atlasas, vėjo energijos potencialas
  lv: vēja atlants, vēja potenciāls
  mt: atlas tar-riħ
  nl: windatlas, windkaart, windpotentieel
  pl: atlas wiatrów, potencjał wiatrowy
  pt: atlas eólico, potencial eólico
  ro: atlas eolian, potențial eolian
  sk: veterný atlas, veterný potenciál
  sl: atlas vetra, vetrni potencial
  sv: vindkartering, vindatlas, vindresurs
  see: wind power, wind

grid fee:
  bg: мрежови такси, цена за пренос
  cs: distribuční poplatky, regulovaná složka ceny
  da: nettarif, netabonnement
  de: Netzentgelt, Netznutzungsentgelt, Konzessionsabgabe
  el: χρεώσεις δικτύου, χρεώσεις χρήσης συστήματος
  en: grid fee, network charges, grid tariff
  es: peajes eléctricos, peaje de acceso
  et: võrgutasu, võrguteenuse hind, võrguteenuse hinna
  fi: sähkönsiirtohinta, siirtomaksu
  fr: tarif d'utilisation du réseau, TURPE, ?acheminement
  ga: táillí líonra leictreachais
  hr: mrežarina, naknada za mrežu
  hu: rendszerhasználati díj, hálózati díj
  it: oneri di rete, oneri di sistema
  lt: tinklo paslaugų kaina, perdavimo paslaugos kaina
  lv: tīkla tarifs, sadales tarifs
  mt: tariffi tan-netwerk tal-elettriku
  nl: netbeheerkosten, nettarief, transporttarief, nettarieven, transporttarieven
  pl: opłata dystrybucyjna, taryfa dystrybucyjna, opłata za przesył
  pt: tarifa de acesso às redes
  ro: tarif de distribuție, tarif de rețea
  sk: distribučné poplatky, poplatky za sieť
  sl: omrežnina
  sv: nätavgift, elnätsavgift, effekttariff
  see: electricity grid, energy tariff

vehicle-to-grid:
  bg: двупосочно зареждане, интелигентно зареждане
  cs: obousměrné nabíjení, chytré nabíjení, V2G
  da: tovejsopladning, intelligent opladning, V2G
  de: bidirektionales Laden, Vehicle-to-Grid, V2G, Lademanagement
  el: αμφίδρομη φόρτιση, V2G
  en: vehicle-to-grid, V2G, bidirectional charging, smart charging
  es: carga bidireccional, V2G, carga inteligente
  et: kahesuunaline laadimine, V2G, nutilaadimine, nutilaadimise
  fi: kaksisuuntainen lataus, V2G, älylataus, älylatauksen
  fr: recharge bidirectionnelle, V2G, recharge intelligente, smart charging
  ga: luchtú déthreoch, V2G
  hr: dvosmjerno punjenje, V2G, pametno punjenje
  hu: kétirányú töltés, V2G, okostöltés
  it: ricarica bidirezionale, V2G, ricarica intelligente
  lt: dvikryptis įkrovimas, V2G
  lv: divvirzienu uzlāde, V2G, divvirzienu uzlāžu
  mt: iċċarġjar bidirezzjonali, V2G
  nl: bidirectioneel laden, V2G, slim laden
  pl: ładowanie dwukierunkowe, V2G, inteligentne ładowanie
  pt: carregamento bidirecional, V2G, carregamento inteligente
  ro: încărcare bidirecțională, V2G, încărcare inteligentă
  sk: obojsmerné nabíjanie, V2G, inteligentné nabíjanie
  sl: dvosmerno polnjenje, V2G, pametno polnjenje
  sv: dubbelriktad laddning, V2G, smart laddning
  see: charging station, energy storage, smart grid

heat storage:
  bg: акумулиране на топлина
  cs: akumulace tepla, zásobník tepla
  da: varmelager, varmelagring, damvarmelager
  de: Wärmespeicher, Pufferspeicher
  el: αποθήκευση θερμότητας, αποθήκευση θερμικής ενέργειας
  en: heat storage, thermal energy storage
  es: almacenamiento térmico, acumulador de calor
  et: soojussalvesti, soojuse salvestamine, soojuse salvestamise
  fi: lämpövarasto, lämmön varastointi
  fr: stockage de chaleur, stockage thermique
  ga: stóráil teasa
  hr: toplinski spremnik, skladištenje topline
  hu: hőtároló, hőtárolás
  it: accumulo termico
  lt: šilumos akumuliacija, šilumos talpykla
  lv: siltuma akumulācija, siltuma uzkrāšana
  mt: ħżin tas-sħana
  nl: warmteopslag, warmtebuffer, WKO
  pl: magazyn ciepła, magazynowanie ciepła
  pt: armazenamento térmico, armazenamento de calor
  ro: stocarea căldurii, stocare termică
  sk: akumulácia tepla, zásobník tepla
  sl: hranilnik toplote, shranjevanje toplote
  sv: värmelager, värmelagring, ackumulatortank
  see: energy storage, district heating

solar park:
  bg: фотоволтаичен парк, соларен парк
  cs: solární park, solární elektrárna, solárních elektráren
  da: solcellepark, solpark
  de: Solarpark, Freiflächenanlage, Agri-PV
  el: φωτοβολταϊκό πάρκο
  en: solar park, solar farm, ground-mounted solar, agrivoltaics, solar plant
  es: parque solar, planta fotovoltaica, huerto solar, agrovoltaica, parques solares, huertos solares, parque fotovoltaico
  et: päikesepark, päikeseelektrijaam, päikesepargi
  fi: aurinkopuisto, aurinkovoimala
  fr: parc solaire, centrale solaire au sol, agrivoltaïsme, ferme solaire, parc photovoltaïque
  ga: feirm ghréine
  hr: solarni park, solarna farma
  hu: naperőmű, napelempark, naperőművek
  it: parco solare, parco fotovoltaico, agrivoltaico, campo fotovoltaico, fotovoltaico a terra
  lt: saulės parkas, saulės elektrinių parkas
  lv: saules parks, saules elektrostacija
  mt: park solari, razzett solari
  nl: zonnepark, zonneweide
  pl: farma fotowoltaiczna, elektrownia słoneczna
  pt: parque solar, central fotovoltaica, centrais solares, central solar
  ro: parc fotovoltaic, parc solar, parcuri fotovoltaice, câmp de panouri
  sk: solárny park, solárna elektráreň
  sl: sončni park, velika sončna elektrarna
  sv: solpark, solcellspark
  see: solar power, land use

thermostat:
  bg: термостат, интелигентен термостат
  cs: termostat, chytrý termostat, termostatu
  da: termostat, intelligent termostat
  de: Thermostat, smartes Thermostat, Heizungssteuerung
  el: θερμοστάτης
  en: thermostat, smart thermostat, heating control
  es: termostato, termostato inteligente, control de calefacción
  et: termostaat, nutitermostaat, termostaadi, nutitermostaadi
  fi: termostaatti, lämmityksen ohjaus
  fr: thermostat, thermostat connecté
  ga: teirmeastat, teirmeastat cliste
  hr: termostat, pametni termostat
  hu: termosztát, okostermosztát, termosztátok, okostermosztátok
  it: termostato, termostato intelligente, cronotermostato, termovalvole
  lt: termostatas, išmanusis termostatas
  lv: termostats, viedais termostats
  mt: termostat
  nl: thermostaat, slimme thermostaat
  pl: termostat, inteligentny termostat
  pt: termostato, termóstato inteligente
  ro: termostat, termostat inteligent, cronotermostat
  sk: termostat, inteligentný termostat
  sl: termostat, pametni termostat
  sv: termostat, smart termostat
  see: heating, smart home, building automation

power quality:
  bg: качество на електроенергията, напрежение
  cs: kvalita elektrické energie, napětí, elektrické napětí
  da: spændingskvalitet, elkvalitet
  de: Spannungsqualität, Netzqualität, Netzspannung
  el: ποιότητα ισχύος, ηλεκτρική τάση
  en: power quality, voltage, harmonics
  es: calidad de la energía eléctrica, tensión eléctrica, voltaje
  et: elektri kvaliteet, pingekvaliteet, pingekvaliteedi
  fi: sähkön laatu, jännite
  fr: qualité de l'électricité, tension électrique
  ga: cáilíocht cumhachta, voltas, voltais
  hr: kvaliteta električne energije, električni napon
  hu: feszültségminőség, villamosenergia-minőség
  it: qualità della tensione, tensione elettrica
  lt: elektros kokybė, elektros įtampa
  lv: elektroenerģijas kvalitāte, spriegums elektrotīklā
  mt: kwalità tal-elettriku, vultaġġ
  nl: spanningskwaliteit, netspanning, voltage
  pl: jakość energii elektrycznej, napięcie elektryczne
  pt: qualidade da energia elétrica, tensão elétrica, voltagem
  ro: calitatea energiei electrice, tensiune electrică
  sk: kvalita elektrickej energie, elektrické napätie
  sl: kakovost električne energije, električna napetost
  sv: elkvalitet, spänningskvalitet
  see: electricity grid, power outage

energy infrastructure:
  bg: енергийна инфраструктура
  cs: energetická infrastruktura
  da: energiinfrastruktur, energianlæg
  de: Energieinfrastruktur, Energieatlas, Energieleitungen
  el: ενεργειακές υποδομές, ενεργειακός χάρτης
  en: energy infrastructure, energy atlas, energy map
  es: infraestructura energética, mapa energético
  et: energiataristu
  fi: energiainfrastruktuuri
  fr: infrastructure énergétique, atlas de l'énergie
  ga: bonneagar fuinnimh
  hr: energetska infrastruktura
  hu: energetikai infrastruktúra
  it: infrastrutture energetiche, infrastruttura energetica
  lt: energetikos infrastruktūra
  lv: energoinfrastruktūra, enerģētikas infrastruktūra
  mt: infrastruttura tal-enerġija
  nl: energie-infrastructuur, energieatlas
  pl: infrastruktura energetyczna
  pt: infraestrutura energética, mapa energético
  ro: infrastructură energetică
  sk: energetická infraštruktúra
  sl: energetska infrastruktura
  sv: energiinfrastruktur, energikarta
  see: energy, electricity grid, gas network

electric heating:
  bg: електрическо отопление, инфрачервено отопление, подово отопление, електрически радиатор
  cs: elektrické vytápění, přímotop
  da: elvarme, elradiator
  de: Elektroheizung, Nachtspeicherheizung, Infrarotheizung
  el: ηλεκτρική θέρμανση, θερμοσυσσωρευτής, θερμάστρα, θερμοπομπός
  en: electric heating, storage heater, infrared heating, electric heater, electric radiator
  es: calefacción eléctrica, acumulador nocturno, radiador eléctrico, calefactor eléctrico, estufa eléctrica
  et: elektriküte, elektrikütte
  fi: sähkölämmitys, sähkölämmityksen
  fr: chauffage électrique, radiateur électrique, convecteur
  ga: téamh leictreach
  hr: električno grijanje, podno grijanje, električni radijator
  hu: elektromos fűtés, hőtárolós kályha, villanykályha, villanyradiátor
  it: riscaldamento elettrico, stufa elettrica, termoconvettore
  lt: elektrinis šildymas
  lv: elektriskā apkure
  mt: tisħin bl-elettriku
  nl: elektrische verwarming, infraroodverwarming
  pl: ogrzewanie elektryczne, grzejnik elektryczny, ogrzewanie podłogowe
  pt: aquecimento elétrico, acumulador de calor, aquecedor elétrico, radiador elétrico
  ro: încălzire electrică, radiator electric, calorifer electric, aeroterme
  sk: elektrické vykurovanie, elektrické kúrenie
  sl: električno ogrevanje, talno ogrevanje, električni radiator
  sv: elvärme, eluppvärmning, direktel
  see: heating, electricity consumption

heat consumption:
  bg: потребление на топлинна енергия
  cs: spotřeba tepla
  da: varmeforbrug
  de: Wärmeverbrauch, Heizenergieverbrauch
  el: κατανάλωση θερμότητας, κατανάλωση θέρμανσης
  en: heat consumption, heating consumption
  es: consumo de calefacción, consumo térmico
  et: soojustarbimine, soojuse tarbimine, soojustarbimise, soojuse tarbimise
  fi: lämmönkulutus, lämmön kulutus, lämmönkulutuksen
  fr: consommation de chaleur, consommation de chauffage
  ga: tomhaltas teasa
  hr: potrošnja topline, potrošnja toplinske energije
  hu: hőfogyasztás, hőfelhasználás
  it: consumo termico, consumi termici
  lt: šilumos suvartojimas, šilumos vartojimas
  lv: siltuma patēriņš, siltumenerģijas patēriņš
  mt: konsum tas-sħana
  nl: warmteverbruik
  pl: zużycie ciepła
  pt: consumo de calor, consumo térmico
  ro: consum de căldură, consum de energie termică
  sk: spotreba tepla
  sl: poraba toplote
  sv: värmeförbrukning, värmeanvändning
  see: energy consumption, heating

renewable energy auction:
  bg: търг за ВЕИ
  cs: aukce obnovitelných zdrojů
  da: udbud af vedvarende energi, VE-udbud
  de: EEG-Ausschreibung, Marktprämie, Ausschreibung Windenergie
  el: διαγωνισμός ΑΠΕ
  en: renewable energy auction, contracts for difference, renewable support scheme
  es: subasta de renovables, retribución de renovables
  et: taastuvenergia vähempakkumine, taastuvenergia toetus
  fi: uusiutuvan energian tukijärjestelmä, syöttötariffi
  fr: appel d'offres énergies renouvelables, complément de rémunération
  ga: ceant in-athnuaite, RESS
  hr: premijski model, poticaji za obnovljive izvore
  hu: METÁR, megújuló tender
  it: aste rinnovabili, incentivi alle rinnovabili, GSE
  lt: AEI aukcionas, parama atsinaujinančiai energetikai
  lv: atjaunojamās enerģijas atbalsts, obligātais iepirkums
  mt: appoġġ għall-enerġija rinnovabbli
  nl: subsidie hernieuwbare energie, tender wind op zee
  pl: aukcja OZE, wsparcie OZE
  pt: leilão de renováveis, leilão solar
  ro: contracte pentru diferență, certificate verzi
  sk: aukcia na obnoviteľné zdroje, podpora OZE
  sl: podporna shema OVE
  sv: stöd till förnybar el, elcertifikat
  see: renewable energy, energy subsidy

municipal energy consumption:
  bg: енергия в обществени сгради
  cs: spotřeba energie veřejných budov
  da: energiforbrug i offentlige bygninger, kommunale bygningers energiforbrug
  de: Energiebericht, Energieverbrauch kommunaler Liegenschaften, kommunales Energiemanagement
  el: κατανάλωση ενέργειας δημοσίων κτιρίων
  en: energy consumption of public buildings, municipal energy consumption
  es: consumo energético de edificios públicos, consumo energético municipal
  et: avalike hoonete energiatarbimine
  fi: julkisten rakennusten energiankulutus
  fr: consommation énergétique des bâtiments publics, patrimoine communal énergie
  ga: tomhaltas fuinnimh foirgneamh poiblí
  hr: potrošnja energije u javnim zgradama, ISGE
  hu: középületek energiafogyasztása
  it: consumi energetici degli edifici pubblici
  lt: viešųjų pastatų energijos suvartojimas
  lv: pašvaldības ēku enerģijas patēriņš
  mt: konsum tal-enerġija fil-bini pubbliku
  nl: energieverbruik gemeentelijke gebouwen, energieverbruik openbare gebouwen
  pl: zużycie energii w budynkach publicznych
  pt: consumo energético dos edifícios públicos
  ro: consum energetic al clădirilor publice
  sk: spotreba energie verejných budov
  sl: raba energije v javnih stavbah
  sv: energianvändning i kommunala fastigheter
  see: building energy, public building, energy management
