# Energy: electricity, gas, heating, renewables, grids, meters, emissions, buildings.

energy:
  bg: енергия, енергетика, енергиен, енергийни
  cs: energie, energetika, energetický
  da: energi
  de: Energie
  el: ενέργεια, ενεργειακός
  en: energy
  es: energía, energético
  et: energia, energeetika, energeetiline, energeetilise
  fi: energia
  fr: énergie, énergétique
  ga: fuinneamh
  hr: energija, energetika, energetski
  hu: energia, energetika, energiák, energetikai
  it: energia, energetico
  lt: energija, energetika, energetinis
  lv: enerģija, enerģētika, enerģētisks
  mt: enerġija, enerġetiku
  nl: energie, energetisch
  pl: energia, energetyka, energetyczny
  pt: energia, energético
  ro: energie, energetică
  sk: energia, energetika, energetický, energií
  sl: energija, energetika, energetski
  sv: energi
  see: electricity, natural gas, renewable energy, energy supply, energy source, electricity supply

energy supply:
  bg: енергоснабдяване
  cs: zásobování energií
  da: energiforsyning
  de: Energieversorgung
  el: ενεργειακός εφοδιασμός
  en: energy supply
  es: suministro de energía
  et: energiavarustus
  fi: energiahuolto
  fr: approvisionnement en énergie
  ga: soláthar fuinnimh
  hr: opskrba energijom
  hu: energiaellátás
  it: approvvigionamento energetico
  lt: energijos tiekimas
  lv: energoapgāde
  mt: provvista tal-enerġija
  nl: energievoorziening
  pl: zaopatrzenie w energię
  pt: abastecimento de energia
  ro: aprovizionare cu energie
  sk: zásobovanie energiou
  sl: oskrba z energijo
  sv: energiförsörjning
  see: energy, energy security, energy supplier, energy source

electricity:
  bg: електричество, електроенергия, ток, електрически
  cs: elektřina, elektrická energie, elektrický, proud, elektrický proud
  da: elektricitet, strøm, el, elektrisk
  de: Strom, Elektrizität, elektrischer Strom
  el: ηλεκτρική ενέργεια, ηλεκτρισμός, ρεύμα, ηλεκτρικό ρεύμα, ηλεκτρικός
  en: electricity, electric power, mains power, electrical energy
  es: electricidad, energía eléctrica, ?luz, corriente eléctrica, luz eléctrica
  et: elekter, elektrienergia, vool, elektri, voolu
  fi: sähkö, sähköenergia, ?virta, sähkövirta, sähköinen energia
  fr: électricité, électrique, courant électrique, ?courant
  ga: leictreachas, leictreach, leictreachais, aibhléis
  hr: električna energija, struja, električni, elektrika
  hu: villamos energia, villany, elektromos áram, elektromosság, villamosság, áram
  it: energia elettrica, elettricità, corrente elettrica, ?luce, elettrico
  lt: elektra, elektros energija, srovė
  lv: elektrība, elektroenerģija, strāva, elektrisks
  mt: elettriku, dawl, kurrent, elettriċità
  nl: elektriciteit, ?stroom, elektrisch
  pl: energia elektryczna, prąd, elektryczność, elektryczny, prąd elektryczny
  pt: eletricidade, energia elétrica, ?luz, corrente elétrica, elétrica
  ro: energie electrică, electricitate, curent electric, ?curent, ?lumină
  sk: elektrina, elektrická energia, elektrický prúd, ?prúd
  sl: električna energija, elektrika, električni, tok
  sv: el, elektricitet, elkraft, ?ström, elektrisk, kraft och el
  see: energy, electricity grid, power plant, electricity supply
  see fr: EDF
  see pt: EDP
  broader: energy

electricity supply:
  bg: електроснабдяване
  cs: dodávka elektřiny
  da: elforsyning, strømforsyning
  de: Stromversorgung, Elektrizitätsversorgung
  el: ηλεκτροδότηση
  en: electricity supply, power supply
  es: suministro eléctrico
  et: elektrivarustus
  fi: sähköntoimitus
  fr: approvisionnement en électricité
  ga: soláthar leictreachais
  hr: opskrba električnom energijom
  hu: áramellátás
  it: fornitura elettrica
  lt: elektros tiekimas
  lv: elektroapgāde
  mt: provvista tal-elettriku
  nl: stroomvoorziening, stroomlevering
  pl: dostawa prądu
  pt: fornecimento de eletricidade
  ro: alimentare cu energie electrică
  sk: dodávka elektriny
  sl: oskrba z elektriko
  sv: elförsörjning
  see: electricity, electricity grid, energy supply, energy
  broader: energy supply

electricity consumption:
  bg: потребление на електроенергия, разход на ток, консумация на ток, потребление на ток
  cs: spotřeba elektřiny, spotřeba proudu, spotřeba elektrické energie
  da: elforbrug, strømforbrug
  de: Stromverbrauch
  el: κατανάλωση ηλεκτρικής ενέργειας, κατανάλωση ρεύματος
  en: electricity consumption, electricity demand, power consumption, electricity usage
  es: consumo eléctrico, consumo de electricidad, demanda eléctrica, consumo de luz
  et: elektritarbimine, elektrienergia tarbimine, elektrikulu, elektri tarbimine, elektritarbimise
  fi: sähkönkulutus, sähkön kulutus, sähkönkäyttö, sähkönkulutuksen
  fr: consommation d'électricité, consommation électrique, conso électrique
  ga: tomhaltas leictreachais, éileamh leictreachais
  hr: potrošnja električne energije, potrošnja struje, potrošnja elektrike
  hu: áramfogyasztás, villamosenergia-fogyasztás, villanyfogyasztás
  it: consumo elettrico, consumi elettrici, domanda elettrica, consumo di energia elettrica, consumo di elettricità
  lt: elektros suvartojimas, elektros energijos vartojimas, elektros sąnaudos
  lv: elektrības patēriņš, elektroenerģijas patēriņš
  mt: konsum tal-elettriku, konsum tad-dawl
  nl: stroomverbruik, elektriciteitsverbruik
  pl: zużycie energii elektrycznej, zużycie prądu, pobór prądu
  pt: consumo de eletricidade, consumo elétrico, consumo de luz
  ro: consum de energie electrică, consum de curent, consum de electricitate
  sk: spotreba elektriny, spotreba elektrickej energie, spotreba prúdu
  sl: poraba električne energije, poraba elektrike, poraba toka
  sv: elförbrukning, elanvändning, strömförbrukning
  see: energy consumption, electricity, load profile, kilowatt-hour, smart meter, energy saving
  broader: energy consumption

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
  bg: производство на електроенергия
  cs: výroba elektřiny
  da: elproduktion, strømproduktion
  de: Stromerzeugung, Stromproduktion, Strom erzeugen
  el: παραγωγή ηλεκτρικής ενέργειας, ηλεκτροπαραγωγή, παραγωγή ρεύματος
  en: electricity generation, power generation, electricity production, power production, generate electricity
  es: generación eléctrica, producción eléctrica, generar electricidad
  et: elektritootmine, elektrienergia tootmine, elektri tootmine, elektritootmise
  fi: sähköntuotanto, tuottaa sähköä, sähkön tuotanto, sähköntuotannon
  fr: production d'électricité, ?production électrique, produire de l'électricité
  ga: giniúint leictreachais
  hr: proizvodnja električne energije
  hu: áramtermelés, villamosenergia-termelés, áramot termelni
  it: produzione di energia elettrica, produzione di elettricità, generazione elettrica, produrre energia
  lt: elektros gamyba, elektros energijos gamyba
  lv: elektroenerģijas ražošana, elektrības ražošana
  mt: ġenerazzjoni tal-elettriku
  nl: elektriciteitsproductie, stroomopwekking, stroomproductie, stroom opwekken
  pl: produkcja energii elektrycznej, wytwarzanie energii, produkcja prądu
  pt: produção de eletricidade, produzir eletricidade, geração de energia
  ro: producția de energie electrică, producere energie electrică, generare energie, producerea energiei
  sk: výroba elektriny
  sl: proizvodnja električne energije
  sv: elproduktion, kraftproduktion, producera el, elgenerering
  see: power plant, renewable energy, electricity, energy mix, electricity mix, installed capacity

power plant:
  bg: електроцентрала, електрическа централа
  cs: elektrárna, elektráren
  da: kraftværk, elværk
  de: Kraftwerk, Stromerzeugungsanlage
  el: σταθμός παραγωγής ηλεκτρικής ενέργειας, εργοστάσιο ρεύματος, ηλεκτροπαραγωγικός σταθμός, εργοστάσιο ηλεκτροπαραγωγής
  en: power plant, power station, generating unit
  es: central eléctrica, planta de generación
  et: elektrijaam
  fi: voimalaitos, voimala, voimalaitoksen
  fr: centrale électrique, centrale de production, centrales
  ga: stáisiún cumhachta, gléasra cumhachta
  hr: elektrana
  hu: erőmű, erőművek
  it: centrale elettrica, impianto di generazione
  lt: elektrinė, jėgainė
  lv: elektrostacija
  mt: power station, impjant tal-enerġija
  nl: elektriciteitscentrale, energiecentrale, krachtcentrale, elektriciteitscentrales, ?centrale
  pl: elektrownia
  pt: central elétrica, centro eletroprodutor, centrais elétricas, usina elétrica
  ro: centrală electrică
  sk: elektráreň, elektrárne
  sl: elektrarna
  sv: kraftverk, elverk, kraftstation
  see: electricity generation, thermal power plant, nuclear power plant, hydroelectric plant, nuclear energy, hydropower, coal power plant, gas power plant
  see bg: централа
  see de: Marktstammdatenregister

renewable energy:
  bg: възобновяема енергия, ВЕИ, зелена енергия, възобновяеми източници
  cs: obnovitelné zdroje, obnovitelná energie, OZE, zelená energie
  da: vedvarende energi, grøn energi, VE, bæredygtig energi, alternativ energi
  de: erneuerbare Energien, Erneuerbare, regenerative Energien, grüne Energie
  el: ανανεώσιμες πηγές ενέργειας, ΑΠΕ, πράσινη ενέργεια, ανανεώσιμες πηγές, ανανεώσιμη ενέργεια
  en: renewable energy, renewables, green energy, clean energy
  es: energía renovable, energías renovables, energía verde, renovables, energía limpia
  et: taastuvenergia, roheenergia, taastuvad energiaallikad, roheline energia
  fi: uusiutuva energia, uusiutuvat, vihreä energia
  fr: énergie renouvelable, énergies renouvelables, EnR, énergie verte, renouvelables, énergie propre
  ga: fuinneamh in-athnuaite, fuinneamh glas, foinsí in-athnuaite
  hr: obnovljiva energija, obnovljivi izvori energije, OIE, zelena energija, obnovljivi izvori
  hu: megújuló energia, zöldenergia, megújulók, zöld energia, zöldenergiák
  it: energia rinnovabile, fonti rinnovabili, FER, energia verde, rinnovabili, energia pulita
  lt: atsinaujinanti energija, atsinaujinantys ištekliai, AEI, žalioji energija, atsinaujinantys šaltiniai, atsinaujinanti energetika
  lv: atjaunojamā enerģija, atjaunīgie energoresursi, zaļā enerģija, atjaunojamie energoresursi, atjaunīgā enerģija, AER
  mt: enerġija rinnovabbli, sorsi rinnovabbli, enerġija alternattiva, enerġija ħadra
  nl: hernieuwbare energie, duurzame energie, groene energie, hernieuwbare
  pl: odnawialne źródła energii, OZE, zielona energia, energia odnawialna, ekologiczna energia
  pt: energia renovável, energias renováveis, energia verde, renováveis, energia limpa
  ro: energie regenerabilă, surse regenerabile, energie verde, regenerabile, energie curată
  sk: obnoviteľné zdroje energie, OZE, zelená energia
  sl: obnovljivi viri energije, OVE, zelena energija, obnovljivi viri
  sv: förnybar energi, förnybart, grön energi
  see: energy, solar power, wind power, green electricity
  see de: EEG
  see et: rohelepe
  broader: energy

green electricity:
  bg: зелен ток
  cs: zelená elektřina
  da: grøn strøm
  de: Ökostrom, Grünstrom
  el: πράσινο ρεύμα
  en: green electricity, green power
  es: electricidad verde
  et: roheelekter
  fi: vihreä sähkö, ekosähkö
  fr: électricité verte
  ga: leictreachas glas
  hr: zelena struja
  hu: zöld áram
  it: elettricità verde
  lt: žalioji elektra
  lv: zaļā elektrība
  mt: elettriku ekoloġiku
  nl: groene stroom, duurzame stroom
  pl: zielony prąd
  pt: eletricidade verde
  ro: electricitate verde
  sk: zelená elektrina
  sl: zelena elektrika
  sv: grön el, förnybar el
  see: renewable energy, electricity, guarantee of origin
  broader: renewable energy

solar power:
  bg: слънчева енергия, фотоволтаици, фотоволтаик, фотоволтаична система, соларни системи
  cs: solární energie, fotovoltaika, FVE, solár, fotovoltaická elektrárna
  da: solenergi, solceller, solcelleanlæg, solstrøm
  de: Photovoltaik, Solarenergie, Solaranlage, PV, Solarstrom, Solar, Fotovoltaik
  el: ηλιακή ενέργεια, φωτοβολταϊκά
  en: solar power, photovoltaics, PV, solar energy, solar
  es: energía solar, fotovoltaica, instalación fotovoltaica
  et: päikeseenergia, päikeseelekter, päikeseelektri
  fi: aurinkoenergia, aurinkosähkö, aurinkovoima
  fr: énergie solaire, photovoltaïque, solaire
  ga: fuinneamh gréine, fótavoltach, cumhacht na gréine
  hr: solarna energija, fotonapon, sunčana elektrana, solari, solarna elektrana
  hu: napenergia, napelem, fotovoltaikus, napelemek, szolár, napelemes rendszer, napelemrendszer
  it: energia solare, fotovoltaico, ?solare, impianto fotovoltaico
  lt: saulės energija, saulės elektrinė
  lv: saules enerģija, fotoelementi, saules elektrība
  mt: enerġija solari, fotovoltajku
  nl: zonne-energie, zonnestroom, pv, fotovoltaïsch, solar
  pl: energia słoneczna, fotowoltaika, PV, instalacja fotowoltaiczna
  pt: energia solar, fotovoltaica
  ro: energie solară, fotovoltaice, sistem fotovoltaic
  sk: slnečná energia, fotovoltika, soláry, FVE
  sl: sončna energija, fotovoltaika, sončna elektrarna, solarna energija, fotovoltaični
  sv: solenergi, solceller, solel, solkraft, solcellsanläggning
  see: renewable energy, solar panel, solar park, solar potential, solar radiation, solar thermal energy
  broader: renewable energy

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
  el: ηλιακός θερμοσίφωνας, ηλιοθερμικά, ηλιακός συλλέκτης
  en: solar thermal energy, solar collector, solar water heating, solar thermal, solar heating
  es: energía solar térmica, colector solar, placas solares térmicas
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
  broader: renewable energy
  see es: termosolar

wind power:
  bg: вятърна енергия
  cs: větrná energie
  da: vindenergi, vindkraft
  de: Windenergie, Windkraft
  el: αιολική ενέργεια, αιολικά
  en: wind power, wind energy
  es: energía eólica, eólico
  et: tuuleenergia, tuuleelekter, tuuleelektri
  fi: tuulivoima, tuulienergia
  fr: énergie éolienne, éolien
  ga: fuinneamh gaoithe
  hr: energija vjetra
  hu: szélenergia, szélenergiák
  it: energia eolica, eolico, energia del vento
  lt: vėjo energija
  lv: vēja enerģija
  mt: enerġija mir-riħ
  nl: windenergie, ?windkracht
  pl: energia wiatrowa, energetyka wiatrowa
  pt: energia eólica, eólica
  ro: energie eoliană, eolian
  sk: veterná energia
  sl: vetrna energija
  sv: vindkraft, vindenergi
  see: renewable energy, wind turbine, wind farm, offshore wind, wind, windmill
  broader: renewable energy
  see bg: перка
  see cs: větrník
  see es: molinos de viento
  see fi: tuulimylly
  see ga: muileann gaoithe
  see hr: vjetrenjače
  see lt: vėjo malūnai
  see lv: vējdzirnavas
  see sk: veterník

hydropower:
  bg: водна енергия, хидроенергия
  cs: vodní energie
  da: vandkraft
  de: Wasserkraft
  el: υδροηλεκτρική ενέργεια, υδροηλεκτρικά
  en: hydropower, hydroelectric power, hydro power, hydroelectricity, hydro
  es: energía hidroeléctrica, hidroeléctrica, ?hidráulica
  et: hüdroenergia
  fi: vesivoima
  fr: hydroélectricité, énergie hydraulique, hydroélectrique
  ga: hidreachumhacht, hidrileictreachas, hidrileictreachais
  hr: hidroenergija
  hu: vízenergia, vízenergiák
  it: energia idroelettrica, idroelettrico
  lt: hidroenergija
  lv: hidroenerģija
  mt: enerġija idroelettrika
  nl: waterkracht
  pl: energia wodna, hydroenergetyka
  pt: energia hídrica, energia hidroelétrica, hidroelétrica, hidrelétrica
  ro: hidroenergie
  sk: vodná energia
  sl: vodna energija
  sv: vattenkraft
  see: renewable energy, hydroelectric plant, pumped storage, reservoir, power plant
  broader: renewable energy
  see cs: malá vodní elektrárna
  see hr: mala hidroelektrana
  see it: diga idroelettrica
  see pl: MEW
  see ro: Hidroelectrica
  see sk: malá vodná elektráreň
  see sl: mala hidroelektrarna
  see sv: kraftverksdamm

geothermal energy:
  bg: геотермална енергия, геотермален
  cs: geotermální energie, geotermál
  da: geotermi, jordvarme
  de: Geothermie, Erdwärme
  el: γεωθερμία, γεωθερμική ενέργεια
  en: geothermal energy, geothermal
  es: energía geotérmica, geotermia, geotérmico
  et: geotermaalenergia, maasoojus
  fi: geoterminen energia, maalämpö, maalämmön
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
  see: renewable energy, heat pump, ground source heat
  see cs: tepelné vrty
  broader: renewable energy

bioenergy:
  bg: биоенергия
  cs: bioenergie
  da: bioenergi
  de: Bioenergie
  el: βιοενέργεια
  en: bioenergy
  es: bioenergía
  et: bioenergia
  fi: bioenergia
  fr: bioénergie
  ga: bithfhuinneamh
  hr: bioenergija
  hu: bioenergia, bioenergiák
  it: bioenergia
  lt: bioenergija
  lv: bioenerģija
  mt: bijoenerġija
  nl: bio-energie
  pl: bioenergia
  pt: bioenergia
  ro: bioenergie
  sk: bioenergia, bioenergií
  sl: bioenergija
  sv: bioenergi
  see: biomass, biofuel, biogas, wood pellets, renewable energy, biogas plant, upgraded biogas, anaerobic digestion
  broader: renewable energy
  see it: centrale a biomasse
  see lt: granulės, pelečių, biokuras
  see lv: granulas, briketes, šķeldas katls, brikešu

upgraded biogas:
  bg: биометан
  cs: biometan
  da: biometan
  de: Biomethan, Bioerdgas
  el: βιομεθάνιο
  en: biomethane
  es: biometano
  et: biometaan
  fi: biometaani
  fr: biométhane
  ga: bithmheatán
  hr: biometan
  hu: biometán
  it: biometano
  lt: biometanas
  lv: biometāns
  mt: bijometan
  nl: groen gas, biomethaan
  pl: biometan
  pt: biometano
  ro: biometan
  sk: biometán
  sl: biometan
  sv: biometan
  see: bioenergy, biogas, natural gas, biogas plant, wood pellets
  broader: biogas

nuclear energy:
  bg: ядрена енергия, атомна енергия
  cs: jaderná energie
  da: atomkraft, kernekraft, atomenergi
  de: Kernenergie, Atomkraft, Atomenergie, Atomstrom
  el: πυρηνική ενέργεια, πυρηνικά
  en: nuclear energy, nuclear power, nuclear, atomic energy
  es: energía nuclear, nuclear
  et: tuumaenergia
  fi: ydinvoima, ydinenergia, atomivoima
  fr: énergie nucléaire, nucléaire
  ga: fuinneamh núicléach, cumhacht núicléach
  hr: nuklearna energija, atomska energija
  hu: atomenergia, nukleáris energia, atomenergiák
  it: energia nucleare, nucleare
  lt: branduolinė energija, branduolinė energetika, atominė energija
  lv: kodolenerģija, atomenerģija
  mt: enerġija nukleari
  nl: kernenergie, atoomenergie, nucleair
  pl: energia jądrowa, energia atomowa, ?atom
  pt: energia nuclear, nuclear
  ro: energie nucleară, nuclear
  sk: jadrová energia
  sl: jedrska energija, atomska energija
  sv: kärnkraft, kärnenergi, atomkraft, nukleär, atomenergi
  see: nuclear power plant, atomic reactor, radioactive waste, radiation, power plant, nuclear fusion
  broader: energy
  see bg: Козлодуй
  see cs: Temelín, Dukovany
  see es: nucleares
  see fr: atome
  see hr: Krško, reaktor
  see hu: Paks
  see it: nucleari
  see lt: Ignalinos AE
  see pl: reaktor, SMR
  see ro: Cernavodă
  see sk: reaktor, Mochovce
  see sl: NEK, reaktor

atomic reactor:
  bg: ядрен реактор
  cs: jaderný reaktor
  da: atomreaktor
  de: Kernreaktor, Atomreaktor
  el: πυρηνικός αντιδραστήρας
  en: nuclear reactor
  es: reactor nuclear
  et: tuumareaktor
  fi: ydinreaktori
  fr: réacteur nucléaire
  ga: imoibreoir núicléach
  hr: nuklearni reaktor
  hu: atomreaktor
  it: reattore nucleare
  lt: atominis reaktorius
  lv: kodolreaktors
  mt: reattur nukleari
  nl: kernreactor
  pl: reaktor jądrowy
  pt: reator nuclear
  ro: reactor nuclear
  sk: jadrový reaktor
  sl: jedrski reaktor
  sv: kärnreaktor
  see: nuclear energy, nuclear power plant

radioactive waste:
  bg: радиоактивни отпадъци
  cs: radioaktivní odpad, jaderný odpad
  da: radioaktivt affald, atomaffald
  de: radioaktiver Abfall, Atommüll
  el: ραδιενεργά απόβλητα, πυρηνικά απόβλητα
  en: radioactive waste, nuclear waste
  es: residuos radiactivos, residuos nucleares
  et: radioaktiivsed jäätmed, tuumajäätmed
  fi: ydinjäte, radioaktiivinen jäte
  fr: déchets radioactifs, déchets nucléaires
  ga: dramhaíl radaighníomhach
  hr: radioaktivni otpad
  hu: radioaktív hulladék, atomhulladék
  it: rifiuti radioattivi, scorie nucleari, scorie radioattive
  lt: radioaktyviosios atliekos, branduolinės atliekos
  lv: radioaktīvie atkritumi
  mt: skart radjuattiv
  nl: radioactief afval, kernafval, atoomafval
  pl: odpady radioaktywne, odpady promieniotwórcze
  pt: resíduos radioativos, lixo nuclear, resíduos nucleares
  ro: deșeuri radioactive
  sk: rádioaktívny odpad, jadrový odpad
  sl: radioaktivni odpadki
  sv: radioaktivt avfall, kärnavfall, atomsopor
  see: nuclear energy, hazardous waste, final repository
  see de: Castor
  see sv: kärnbränsle
  broader: waste

final repository:
  bg: хранилище за радиоактивни отпадъци
  cs: hlubinné úložiště
  da: slutdepot
  de: Endlager, Atommülllager
  el: αποθετήριο πυρηνικών αποβλήτων
  en: final repository, nuclear waste repository
  es: almacén geológico profundo
  et: lõppladustuspaik
  fi: loppusijoitus, loppusijoituksen
  fr: stockage géologique profond
  ga: stór dramhaíola núicléiche
  hr: odlagalište radioaktivnog otpada
  hu: radioaktívhulladék-tároló
  it: deposito nazionale scorie
  lt: radioaktyviųjų atliekų atliekynas
  lv: radioaktīvo atkritumu glabātava
  mt: repożitorju tal-iskart nukleari
  nl: eindberging
  pl: składowisko odpadów promieniotwórczych
  pt: repositório geológico
  ro: depozit geologic
  sk: hlbinné úložisko
  sl: odlagališče radioaktivnih odpadkov
  sv: slutförvar
  see: radioactive waste

natural gas:
  bg: природен газ, газ
  cs: zemní plyn, plyn, plynový
  da: naturgas, gas
  de: Erdgas, Gas
  el: φυσικό αέριο, αέριο
  en: natural gas, ?gas, methane gas
  es: gas natural, ?gas, gas ciudad
  et: maagaas, gaas, maagaasi, gaasi
  fi: maakaasu, kaasu
  fr: gaz naturel, ?gaz, gaz de ville
  ga: gás nádúrtha, gás, gáis
  hr: prirodni plin, zemni plin, plin
  hu: földgáz, gáz
  it: gas naturale, ?metano, ?gas, gas metano
  lt: gamtinės dujos, dujos
  lv: dabasgāze, gāze
  mt: gass naturali, gass
  nl: aardgas, gas
  pl: gaz ziemny, gaz
  pt: gás natural, ?gás, gás canalizado
  ro: gaze naturale, gaz metan, ?gaz
  sk: zemný plyn, plyn
  sl: zemeljski plin, plin
  sv: naturgas, gas
  see: gas network, gas consumption, gas supply, liquefied natural gas, energy, gas supplier
  broader: fossil fuels
  see bg: газификация, газификация на дома

gas supply:
  bg: газоснабдяване
  cs: dodávka plynu, plynárenství
  da: gasforsyning
  de: Gasversorgung, Gaslieferung
  el: προμήθεια φυσικού αερίου
  en: gas supply
  es: suministro de gas
  et: gaasivarustus
  fi: kaasuntoimitus
  fr: approvisionnement en gaz
  ga: soláthar gáis
  hr: opskrba plinom
  hu: gázellátás
  it: fornitura di gas
  lt: dujų tiekimas
  lv: gāzes apgāde
  mt: provvista tal-gass
  nl: gasvoorziening
  pl: dostawa gazu
  pt: fornecimento de gás
  ro: alimentare cu gaze
  sk: dodávka plynu
  sl: oskrba s plinom
  sv: gasförsörjning
  see: natural gas, gas network, energy supplier, gas supplier, liquefied natural gas, gas consumption
  broader: energy supply

gas network:
  bg: газопреносна мрежа
  cs: plynárenská síť
  da: gasnet
  de: Gasnetz
  el: δίκτυο φυσικού αερίου
  en: gas network
  es: red de gas
  et: gaasivõrk, gaasivõrgu
  fi: kaasuverkko
  fr: réseau de gaz
  ga: líonra gáis
  hr: plinska mreža
  hu: gázhálózat, gázhálózatok
  it: rete gas
  lt: dujų tinklas
  lv: gāzes tīkls
  mt: netwerk tal-gass
  nl: gasnet, gasnetwerk
  pl: sieć gazowa
  pt: rede de gás
  ro: rețea de gaze
  sk: plynárenská sieť
  sl: plinovodno omrežje, plinsko omrežje
  sv: gasnät
  see: natural gas, gas pipeline, gas storage, electricity grid, gas connection, gas supply
  broader: energy infrastructure
  see el: ΔΕΣΦΑ
  see fi: kaasunsiirto, kaasunsiirron
  see hr: LNG terminal
  see pl: gazownia

gas consumption:
  bg: потребление на газ
  cs: spotřeba plynu
  da: gasforbrug
  de: Gasverbrauch
  el: κατανάλωση φυσικού αερίου
  en: gas consumption, gas demand
  es: consumo de gas
  et: gaasitarbimine, gaasitarbimise
  fi: kaasunkulutus, kaasunkulutuksen
  fr: consommation de gaz
  ga: tomhaltas gáis
  hr: potrošnja plina
  hu: gázfogyasztás
  it: consumo di gas, consumi gas
  lt: dujų suvartojimas, dujų vartojimas
  lv: gāzes patēriņš
  mt: konsum tal-gass
  nl: gasverbruik
  pl: zużycie gazu
  pt: consumo de gás
  ro: consum de gaze
  sk: spotreba plynu
  sl: poraba plina
  sv: gasförbrukning, gasanvändning
  see: natural gas, energy consumption, gas meter, gas supply
  broader: energy consumption

oil:
  bg: нефт, петрол, суров петрол
  cs: ropa
  da: olie, råolie
  de: Erdöl, Mineralöl, Rohöl
  el: πετρέλαιο, αργό πετρέλαιο
  en: crude oil, petroleum, ?oil
  es: petróleo, ?crudo, petrolero, petrolífero
  et: nafta, toornafta
  fi: raakaöljy, ?öljy
  fr: pétrole, pétrolier
  ga: amhola, peitriliam, ola
  hr: nafta, sirova nafta
  hu: kőolaj, nyersolaj, ?olaj
  it: petrolio, greggio, petrolifero
  lt: nafta
  lv: nafta, jēlnafta
  mt: żejt mhux raffinat, petroljum, żejt
  nl: aardolie, ruwe olie, petroleum, ?olie
  pl: ropa naftowa, ropa
  pt: petróleo, crude, petrolífero
  ro: petrol, țiței, petrolier, țiței brut
  sk: ropa
  sl: nafta, surova nafta
  sv: råolja, petroleum, ?olja, bergolja
  see: fossil fuels, heating oil, petroleum products, oil price, energy, diesel, fuel oil, oil tank
  broader: fossil fuels
  see bg: нафта
  see de: Ölheizöl
  see et: bensiin ja diisel
  see fr: fuel, carburant fossile
  see ga: íle
  see pl: nafta

fossil fuels:
  bg: изкопаеми горива
  cs: fosilní paliva
  da: fossile brændsler, fossil
  de: fossile Brennstoffe
  el: ορυκτά καύσιμα
  en: fossil fuels
  es: combustibles fósiles
  et: fossiilkütused
  fi: fossiiliset polttoaineet
  fr: combustibles fossiles, énergies fossiles
  ga: breoslaí iontaise
  hr: fosilna goriva
  hu: fosszilis tüzelőanyag
  it: combustibili fossili, energie fossili, fonti fossili
  lt: iškastinis kuras
  lv: fosilais kurināmais
  mt: fjuwils fossili
  nl: fossiele brandstoffen, ?fossiel
  pl: paliwa kopalne
  pt: combustíveis fósseis
  ro: combustibili fosili
  sk: fosílne palivá
  sl: fosilna goriva
  sv: fossila bränslen
  see: coal, oil, natural gas, lignite, energy, hard coal, peat
  see bg: мина за въглища, въглищни
  see da: brændsel
  see et: põlevkivi
  see hr: rudnik ugljena
  see pl: ekogroszek
  see sl: premogovnik

hydrogen:
  bg: водород, водороден, водородни
  cs: vodík, vodíkový
  da: brint
  de: Wasserstoff
  el: υδρογόνο
  en: hydrogen
  es: hidrógeno
  et: vesinik
  fi: vety, vedyn
  fr: hydrogène, H2
  ga: hidrigin
  hr: vodik, vodikov
  hu: hidrogén
  it: idrogeno
  lt: vandenilis
  lv: ūdeņradis
  mt: idroġenu
  nl: waterstof
  pl: wodór
  pt: hidrogénio
  ro: hidrogen
  sk: vodík, vodíkový
  sl: vodik
  sv: vätgas, väte
  see: energy, energy storage, green hydrogen, electrolyser, hydrogen infrastructure
  see da: Power-to-X

green hydrogen:
  bg: зелен водород
  cs: zelený vodík
  da: grøn brint
  de: grüner Wasserstoff
  el: πράσινο υδρογόνο
  en: green hydrogen
  es: hidrógeno verde
  et: roheline vesinik
  fi: vihreä vety
  fr: hydrogène vert
  ga: hidrigin ghlas
  hr: zeleni vodik
  hu: zöld hidrogén
  it: idrogeno verde
  lt: žaliasis vandenilis
  lv: zaļais ūdeņradis
  mt: idroġenu ekoloġiku
  nl: groene waterstof
  pl: zielony wodór
  pt: hidrogénio verde
  ro: hidrogen verde
  sk: zelený vodík
  sl: zeleni vodik
  sv: grön vätgas
  see: hydrogen, renewable energy, electrolyser
  broader: hydrogen

electricity grid:
  bg: електрическа мрежа
  cs: elektrická síť, elektrická soustava, rozvodná síť
  da: elnet, elnettet
  de: Stromnetz, ?Netz
  el: δίκτυο ηλεκτρικής ενέργειας, ηλεκτρικό δίκτυο
  en: electricity grid, power grid, national grid
  es: Red Eléctrica, red de luz
  et: elektrivõrk, elektrivõrgud
  fi: sähköverkko
  fr: réseau électrique
  ga: eangach leictreachais, greille leictreachais
  hr: elektroenergetska mreža, električna mreža
  hu: villamosenergia-hálózat, áramhálózat, villamos hálózat, áramszolgáltató hálózat, villamosenergia-hálózatok
  it: rete elettrica, rete nazionale elettrica
  lt: elektros tinklai
  lv: elektrotīkls
  mt: grilja tal-elettriku, netwerk tal-elettriku
  nl: elektriciteitsnet, stroomnet, elektriciteitsnetwerk
  pl: sieć elektroenergetyczna, sieć energetyczna, sieć elektryczna
  pt: rede elétrica
  ro: rețea electrică, rețeaua electrică
  sk: elektrická sieť, elektrizačná sústava
  sl: električno omrežje, elektroenergetsko omrežje, omrežje elektrike
  sv: elnät
  see: transmission grid, distribution grid, power line, grid operator, electricity, smart grid, grid expansion, grid losses
  broader: energy infrastructure
  see bg: ЕСО
  see cs: ČEPS
  see da: Energinet
  see el: ΔΕΔΔΗΕ, ΑΔΜΗΕ
  see et: Elering, Elektrilevi
  see fi: Fingrid
  see fr: Enedis, RTE
  see ga: EirGrid, ESB
  see hr: HOPS, HEP ODS
  see it: Terna
  see lt: Litgrid
  see lv: AST
  see mt: Enemalta netwerk
  see pt: REN
  see ro: sistem energetic, Transelectrica
  see sk: SEPS
  see sl: ELES

grid expansion:
  bg: разширяване на електрическата мрежа
  cs: rozvoj elektrické sítě
  da: udbygning af elnettet
  de: Stromnetzausbau, Netzausbau
  el: επέκταση ηλεκτρικού δικτύου
  en: grid expansion
  es: ampliación de la red eléctrica
  et: elektrivõrgu laiendamine
  fi: sähköverkon laajentaminen
  fr: extension du réseau électrique
  ga: leathnú eangaí
  hr: proširenje elektroenergetske mreže
  hu: villamos hálózat bővítése
  it: sviluppo della rete elettrica
  lt: elektros tinklų plėtra
  lv: elektrotīkla paplašināšana
  mt: espansjoni tal-grilja
  nl: netuitbreiding
  pl: rozbudowa sieci elektroenergetycznej
  pt: expansão da rede elétrica
  ro: extinderea rețelei electrice
  sk: rozvoj elektrickej siete
  sl: širitev elektroenergetskega omrežja
  sv: elnätsutbyggnad
  see: electricity grid, grid capacity

transmission grid:
  bg: електропреносна мрежа, електропренос
  cs: přenosová soustava
  da: transmissionsnet
  de: Übertragungsnetz
  el: σύστημα μεταφοράς ηλεκτρικής ενέργειας
  en: transmission grid
  es: red de transporte eléctrico
  et: põhivõrk, põhivõrgu
  fi: kantaverkko
  fr: réseau de transport d'électricité
  ga: eangach tarchurtha
  hr: prijenosna mreža
  hu: átviteli hálózat
  it: rete di trasmissione
  lt: perdavimo tinklas
  lv: pārvades tīkls
  mt: grilja tat-trażmissjoni
  nl: hoogspanningsnet
  pl: sieć przesyłowa
  pt: rede de transporte de eletricidade
  ro: rețea electrică de transport
  sk: prenosová sústava
  sl: prenosno omrežje
  sv: stamnät, transmissionsnät
  see: electricity grid, grid operator, high voltage, distribution grid, interconnector
  broader: electricity grid

distribution grid:
  bg: електроразпределение
  cs: distribuční soustava
  da: distributionsnet
  de: Verteilnetz
  el: δίκτυο διανομής
  en: distribution grid, distribution network
  es: red de distribución eléctrica
  et: jaotusvõrk
  fi: jakeluverkko
  fr: réseau de distribution
  ga: eangach dáileacháin
  hr: distribucijska mreža
  hu: elosztóhálózat
  it: rete di distribuzione
  lt: skirstomieji tinklai
  lv: sadales tīkls
  mt: grilja tad-distribuzzjoni
  nl: distributienet
  pl: sieć dystrybucyjna
  pt: rede de distribuição
  ro: distribuție energie electrică
  sk: distribučná sústava
  sl: distribucijsko omrežje
  sv: eldistributionsnät
  see: electricity grid, grid operator, low voltage, transmission grid
  broader: electricity grid

grid congestion:
  bg: претоварване на мрежата
  cs: přetížení sítě
  da: flaskehals i elnettet
  de: Netzengpass
  el: συμφόρηση δικτύου
  en: grid congestion
  es: congestión de red
  et: võrgu ülekoormus
  fi: sähköverkon pullonkaula
  fr: congestion du réseau
  ga: plódú eangaí
  hr: zagušenje mreže
  hu: hálózati szűk keresztmetszet
  it: congestione di rete
  lt: tinklo perkrova
  lv: tīkla pārslodze
  mt: konġestjoni tal-grilja
  nl: netcongestie, vol stroomnet
  pl: ograniczenia sieciowe
  pt: congestionamento da rede
  ro: congestie de rețea
  sk: preťaženie siete
  sl: prezasedenost omrežja
  sv: kapacitetsbrist
  see: electricity grid, smart grid, grid connection, grid capacity
  see de: Redispatch
  see et: liitumistasu
  see ro: aviz tehnic de racordare, ATR

grid connection:
  bg: присъединяване към мрежата
  cs: připojení k síti
  da: nettilslutning
  de: Netzanschluss, Stromanschluss
  el: σύνδεση στο δίκτυο, όροι σύνδεσης
  en: grid connection
  es: conexión a la red
  et: võrguga liitumine
  fi: verkkoliityntä, sähköliittymä
  fr: raccordement au réseau
  ga: nascadh eangaí
  hr: priključenje na mrežu
  hu: hálózati csatlakozás
  it: connessione alla rete
  lt: prijungimas prie tinklo
  lv: pieslēgums elektrotīklam
  mt: konnessjoni mal-grilja
  nl: netaansluiting, stroomaansluiting
  pl: przyłączenie do sieci
  pt: ligação à rede
  ro: racordare la rețea
  sk: pripojenie do siete
  sl: priključitev na omrežje
  sv: nätanslutning, elanslutning
  see: grid congestion, electricity grid, service connection, electrical installation, grid capacity, power socket

grid capacity:
  bg: капацитет на мрежата
  cs: volná kapacita sítě
  da: netkapacitet
  de: Netzkapazität
  el: χωρητικότητα δικτύου
  en: grid capacity
  es: capacidad de acceso
  et: liitumisvõimsus
  fi: siirtokapasiteetti
  fr: capacité d'accueil
  ga: acmhainn eangaí
  hr: kapacitet mreže
  hu: hálózati kapacitás
  it: capacità di rete
  lt: tinklo pralaidumas
  lv: tīkla jauda
  mt: kapaċità tal-grilja
  nl: netcapaciteit
  pl: moce przyłączeniowe
  pt: capacidade de receção
  ro: capacitate de rețea
  sk: kapacita siete
  sl: zmogljivost omrežja
  sv: nätkapacitet
  see: grid congestion, electricity grid, grid connection, grid expansion

smart grid:
  bg: интелигентна мрежа
  cs: chytrá síť, inteligentní síť, smart grid
  da: smart grid, intelligent elnet
  de: Smart Grid, intelligentes Stromnetz
  el: έξυπνο δίκτυο ηλεκτρικής ενέργειας, ευφυές δίκτυο
  en: smart grid
  es: red inteligente, smart grid
  et: tarkvõrk, nutivõrk, tarkvõrgu, nutivõrgu
  fi: älyverkko
  fr: réseau intelligent, smart grid
  ga: eangach chliste
  hr: pametna mreža, napredne mreže
  hu: okoshálózat, okos hálózat, okoshálózatok
  it: smart grid, rete intelligente
  lt: išmanusis tinklas, išmanieji tinklai
  lv: viedais tīkls, viedtīkls
  mt: grilja intelliġenti
  nl: slim energienet, slim elektriciteitsnet, smart grid
  pl: inteligentna sieć, smart grid
  pt: rede inteligente, smart grid
  ro: rețea inteligentă, smart grid
  sk: inteligentná sieť, smart grid
  sl: pametno omrežje, pametna omrežja
  sv: smart elnät, smarta elnät
  see: electricity grid, smart meter, demand response, virtual power plant, energy management
  see en: flexibility market
  broader: electricity grid

demand response:
  bg: оптимизация на потреблението
  cs: odezva na straně poptávky
  da: fleksibelt elforbrug, fleksibilitet i elnettet
  de: Lastmanagement, Demand Response
  el: απόκριση ζήτησης
  en: demand response
  es: respuesta de la demanda
  et: tarbimise juhtimine
  fi: kysyntäjousto
  fr: effacement électrique, flexibilité électrique
  ga: freagairt don éileamh
  hr: upravljanje potrošnjom
  hu: keresletoldali válasz
  it: demand response
  lt: paklausos valdymas
  lv: pieprasījuma reakcija
  mt: rispons għad-domanda
  nl: vraagsturing
  pl: odpowiedź odbioru
  pt: resposta da procura
  ro: consum dispecerizabil
  sk: riadenie odberu
  sl: prilagajanje odjema
  sv: efterfrågeflexibilitet
  see: smart grid, balancing energy, virtual power plant

virtual power plant:
  bg: виртуална електроцентрала
  cs: virtuální elektrárna
  da: virtuelt kraftværk
  de: virtuelles Kraftwerk
  el: εικονικός σταθμός παραγωγής
  en: virtual power plant
  es: central eléctrica virtual
  et: virtuaalne elektrijaam
  fi: virtuaalivoimala
  fr: centrale électrique virtuelle
  ga: stáisiún cumhachta fíorúil
  hr: virtualna elektrana
  hu: virtuális erőmű
  it: centrale elettrica virtuale
  lt: virtuali elektrinė
  lv: virtuālā elektrostacija
  mt: impjant tal-enerġija virtwali
  nl: virtuele energiecentrale
  pl: wirtualna elektrownia
  pt: central elétrica virtual
  ro: centrală electrică virtuală
  sk: virtuálna elektráreň
  sl: virtualna elektrarna
  sv: virtuellt kraftverk
  see: smart grid, power plant, demand response

power line:
  bg: електропровод
  cs: vedení vysokého napětí, elektrické vedení
  da: højspændingsledning, elledning, højspændingskabel
  de: Hochspannungsleitung, Stromleitung, Stromtrasse, Freileitung
  el: γραμμή υψηλής τάσης
  en: power line, overhead line
  es: línea eléctrica, línea de alta tensión, cables de alta tensión
  et: elektriliin, kõrgepingeliin
  fi: voimajohto, sähkölinja, suurjännitelinja, voimajohdon
  fr: ligne électrique, ligne à haute tension
  ga: líne chumhachta
  hr: dalekovod
  hu: távvezeték, villanyvezeték
  it: elettrodotto, linea elettrica
  lt: elektros linija
  lv: elektrolīnija, augstsprieguma līnija
  mt: linja tal-elettriku
  nl: hoogspanningsleiding
  pl: linia energetyczna, linia wysokiego napięcia
  pt: linha elétrica, linhas de alta tensão
  ro: linie electrică
  sk: elektrické vedenie
  sl: daljnovod, električni vod
  sv: kraftledning, högspänningsledning, elledning
  see: electricity grid, substation, pylon, high voltage, transformer station, transformer, utility pole, overhead power line
  broader: electricity grid
  see en: power cable
  see nl: stroomkabel
  see ro: stâlpi de curent

transformer:
  bg: трансформатор
  cs: transformátor
  da: transformator
  de: Transformator, Trafo
  el: μετασχηματιστής
  en: power transformer
  es: transformador
  et: trafo
  fi: muuntaja
  fr: transformateur
  ga: claochladán
  hr: transformator
  hu: transzformátor
  it: trasformatore
  lt: transformatorius
  lv: transformators
  mt: transformatur
  nl: transformator
  pl: transformator
  pt: transformador
  ro: transformator
  sk: transformátor
  sl: transformator
  sv: transformator
  see: power line, substation, high voltage, transformer station, pylon

power outage:
  bg: прекъсване на тока, авария в електрозахранването, спиране на тока, няма ток
  cs: výpadek proudu, odstávka elektřiny, výpadek elektřiny, blackout, nejde proud
  da: strømafbrydelse, strømsvigt, ingen strøm, strømmen er gået, blackout
  de: Stromausfall, Blackout, Versorgungsunterbrechung, kein Strom
  el: διακοπή ρεύματος, διακοπή ηλεκτροδότησης, μπλακάουτ, κόπηκε το ρεύμα, blackout
  en: power outage, power cut, blackout, planned interruption, electricity outage, power failure
  es: corte de luz, apagón, corte de suministro, avería eléctrica
  et: elektrikatkestus, elektrikatkestused, voolukatkestus, elekter on ära, voolukatkestused
  fi: sähkökatko, sähkökatkos, sähköt poikki, sähkökatkot, sähkökatkoksen
  fr: panne de courant, coupure d'électricité, coupure de courant, panne d'électricité, coupure électrique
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
  sl: izpad električne energije, izpad elektrike, ni elektrike, mrk, izklop elektrike
  sv: strömavbrott, elavbrott, strömlöst, blackout
  see: electricity grid, critical infrastructure
  see cs: odstávky
  see fr: délestage
  see sl: redukcija

energy storage:
  bg: съхранение на енергия
  cs: ukládání energie, akumulace energie
  da: energilagring, lagre energi
  de: Energiespeicher, Stromspeicher
  el: αποθήκευση ενέργειας, συστήματα αποθήκευσης ενέργειας
  en: energy storage, store energy
  es: almacenamiento de energía, almacenamiento energético
  et: energiasalvesti, energia salvestamine
  fi: energiavarasto, energian varastointi, sähkövarasto
  fr: stockage d'énergie, stocker l'énergie, stockage électricité
  ga: stóráil fuinnimh
  hr: skladištenje energije
  hu: energiatárolás, energiatároló, tárolókapacitás energia
  it: accumulo di energia, stoccaggio di energia, sistema di accumulo
  lt: energijos kaupimas, energijos kaupikliai
  lv: enerģijas uzkrāšana, enerģijas uzglabāšana
  mt: ħżin tal-enerġija
  nl: energieopslag, stroomopslag
  pl: magazynowanie energii, magazyn energii, magazyn prądu, bank energii
  pt: armazenamento de energia
  ro: stocarea energiei, stocare de energie
  sk: ukladanie energie, uskladňovanie energie
  sl: shranjevanje energije, hranilnik energije
  sv: energilagring, energilager, lagra energi
  see: battery, renewable energy, electricity grid, battery storage
  see de: Speicherkraftwerk
  see et: akupank, akupanga

battery storage:
  bg: батерии за съхранение
  cs: bateriové úložiště, baterie k fotovoltaice
  da: batterilager, batterianlæg, husbatteri
  de: Batteriespeicher, Heimspeicher
  el: μπαταρίες αποθήκευσης
  en: battery storage, home battery, storage battery
  es: baterías domésticas, baterías solares
  et: akusalvesti
  fi: akkuvarasto
  fr: stockage par batterie
  ga: stóráil ceallraí
  hr: baterijski spremnik
  hu: akkumulátoros energiatároló, otthoni akkumulátor
  it: accumulo a batteria, accumulo fotovoltaico
  lt: baterijų kaupiklis, baterijos namams
  lv: bateriju krātuve
  mt: ħżin bil-batteriji
  nl: batterijopslag, thuisbatterij, accuopslag
  pl: bateryjny magazyn energii
  pt: baterias domésticas, baterias solares
  ro: stocare în baterii, baterii pentru panouri
  sk: batériové úložisko
  sl: baterijski hranilnik
  sv: batterilager, batterilagring, hembatteri
  see: energy storage, battery
  broader: energy storage

battery:
  bg: батерия, акумулатор
  cs: baterie, akumulátor, baterky, aku
  da: batteri, batterier, akkumulator, genopladeligt batteri
  de: Batterie, Akku, Akkus
  el: μπαταρία, συσσωρευτής, μπαταρίες
  en: battery, batteries, accumulator, rechargeable battery
  es: batería, ?pila, pilas, acumulador
  et: aku, patarei, akupatarei
  fi: akku, paristo, patteri
  fr: batterie, accumulateur, ?pile, pile électrique, accu
  ga: cadhnra, ceallraí, cadhnraí, ceallra
  hr: baterija, akumulator
  hu: akkumulátor, ?elem, akku
  it: batteria, ?pila, accumulatore, batterie, ?pile
  lt: baterija, akumuliatorius
  lv: baterija, akumulators
  mt: batterija, batteriji
  nl: batterij, accu, accu's
  pl: bateria, akumulator, ?ogniwo
  pt: bateria, pilha, acumulador
  ro: baterie, acumulator
  sk: batéria, akumulátor, baterka, aku, batérií, bateriek
  sl: baterija, akumulator, akumulatorji
  sv: batteri, batterier, ackumulator
  see: energy storage, electronic waste, lithium battery
  see hu: szárazelem

lithium battery:
  bg: литиева батерия
  cs: lithiová baterie
  da: lithiumbatteri
  de: Lithium-Ionen-Akku, Lithiumbatterie
  el: μπαταρία λιθίου
  en: lithium battery, lithium-ion
  es: baterías de litio
  et: liitiumaku
  fi: litiumakku
  fr: batterie au lithium
  ga: ceallra litiam
  hr: litijeva baterija
  hu: lítium akkumulátor
  it: batteria al litio
  lt: ličio baterija
  lv: litija baterija
  mt: batterija tal-litju
  nl: lithiumbatterij
  pl: bateria litowa
  pt: bateria de lítio
  ro: baterie litiu
  sk: lítiová batéria
  sl: litijeva baterija
  sv: litiumbatteri, litiumjonbatteri
  see: battery
  broader: battery

smart meter:
  bg: интелигентен електромер
  cs: chytrý elektroměr, inteligentní měření
  da: fjernaflæst måler, smart måler
  de: Smart Meter, intelligenter Stromzähler, digitaler Stromzähler
  el: έξυπνος μετρητής
  en: smart meter
  es: contador inteligente, contador digital
  et: kaugloetav arvesti, nutiarvesti
  fi: älymittari, etäluettava mittari
  fr: compteur communicant, Linky, compteur intelligent
  ga: méadar cliste
  hr: pametno brojilo
  hu: okosmérő, okos fogyasztásmérő
  it: contatore intelligente, smart meter, contatore digitale
  lt: išmanusis skaitiklis
  lv: viedais skaitītājs, viedie skaitītāji
  mt: smart meter, smart meters
  nl: slimme meter, digitale meter
  pl: inteligentny licznik
  pt: contador inteligente
  ro: contor inteligent, contoare inteligente
  sk: inteligentný merač, inteligentný merací systém
  sl: pametni števec
  sv: smart elmätare
  see: electricity meter, meter reading, electricity consumption, energy management
  see de: Messstellenbetrieb
  see en: metering data
  see et: elektrinäit, arvesti, elektrinäidi
  see fi: sähkömittarin lukema
  see fr: Gazpar
  see hr: brojilo
  see hu: mérőóra
  see lt: elektros rodmenys, skaitiklis
  see lv: elektrības rādījumi
  see sl: števec, števca
  broader: electricity meter

energy efficiency:
  bg: енергийна ефективност
  cs: energetická účinnost
  da: energieffektivitet, energirigtig, energieffektiv
  de: Energieeffizienz, energieeffizient
  el: ενεργειακή απόδοση, ενεργειακή αποδοτικότητα
  en: energy efficiency
  es: eficiencia energética
  et: energiatõhusus
  fi: energiatehokkuus, energiatehokas, energiatehokkuuden, energiatehokkaan
  fr: efficacité énergétique, performance énergétique
  ga: éifeachtúlacht fuinnimh, tíosach ar fhuinneamh
  hr: energetska učinkovitost, energetski učinkovit
  hu: energiahatékonyság, energiahatékony
  it: efficienza energetica
  lt: energijos vartojimo efektyvumas, energijos efektyvumas, energinis efektyvumas
  lv: energoefektivitāte, energoefektīvs
  mt: effiċjenza fl-enerġija, enerġija effiċjenti
  nl: energie-efficiëntie, energiezuinig
  pl: efektywność energetyczna, energooszczędny
  pt: eficiência energética
  ro: eficiență energetică, eficientizare energetică
  sk: energetická efektívnosť
  sl: energetska učinkovitost, energetsko varčen
  sv: energieffektivitet, energieffektivisering, energieffektiv, energisnål
  see: energy saving, energy consumption, insulation
  see bg: енергоспестяващ
  see cs: úsporný
  see el: εξοικονόμηση
  see fr: sobriété énergétique
  see hu: energiatakarékos, takarékosság
  see sk: úsporný
  see sl: varčna raba

energy management:
  bg: енергиен мениджмънт
  cs: energetický management
  da: energiledelse, energistyring
  de: Energiemanagement
  el: διαχείριση ενέργειας, ενεργειακή διαχείριση
  en: energy management
  es: gestión energética
  et: energiajuhtimine, energiajuhtimise
  fi: energianhallinta
  fr: management de l'énergie, gestion de l'énergie
  ga: bainistíocht fuinnimh
  hr: gospodarenje energijom
  hu: energiagazdálkodás
  it: gestione dell'energia
  lt: energijos valdymas
  lv: energopārvaldība
  mt: ġestjoni tal-enerġija
  nl: energiemanagement
  pl: zarządzanie energią
  pt: gestão de energia
  ro: managementul energiei
  sk: energetický manažment
  sl: upravljanje z energijo
  sv: energiledning
  see: energy monitoring, energy efficiency, energy audit, ISO 50001, energy consumption, smart meter
  see es: gestor energético
  see it: energy manager
  see pt: gestor de energia
  see ro: manager energetic

ISO 50001:
  bg: ISO 50001
  cs: ISO 50001
  da: ISO 50001
  de: ISO 50001
  el: ISO 50001
  en: ISO 50001
  es: ISO 50001
  et: ISO 50001
  fi: ISO 50001
  fr: ISO 50001
  ga: ISO 50001
  hr: ISO 50001
  hu: ISO 50001
  it: ISO 50001
  lt: ISO 50001
  lv: ISO 50001
  mt: ISO 50001
  nl: ISO 50001
  pl: ISO 50001
  pt: ISO 50001
  ro: ISO 50001
  sk: ISO 50001
  sl: ISO 50001
  sv: ISO 50001
  see: energy management, certification, energy audit, energy monitoring
  broader: energy management

energy monitoring:
  bg: енергиен мониторинг
  cs: monitoring spotřeby energie
  da: energiovervågning
  de: Energiemonitoring
  el: ενεργειακή παρακολούθηση
  en: energy monitoring
  es: monitorización energética
  et: energiaseire
  fi: energiaseuranta
  fr: suivi énergétique
  ga: monatóireacht fuinnimh
  hr: praćenje potrošnje energije
  hu: energiamonitoring
  it: monitoraggio energetico
  lt: energijos stebėsena
  lv: energomonitorings
  mt: monitoraġġ tal-enerġija
  nl: energiemonitoring
  pl: monitoring energii
  pt: monitorização energética
  ro: monitorizare energetică
  sk: monitoring spotreby energie
  sl: energetski monitoring
  sv: energiuppföljning
  see: energy management, energy consumption, smart meter, ISO 50001, energy audit
  broader: energy management

heating:
  bg: отопление, топлоснабдяване, парно, отоплителен, топлене, отоплителни
  cs: vytápění, topení, topit, topný
  da: opvarmning, varme, varme op, centralvarme, varmeanlæg
  de: Heizung, Wärme, Wärmeversorgung, heizen, Heizungsanlage
  el: θέρμανση, θερμαίνω
  en: heating, central heating, space heating
  es: calefacción, ?calentar
  et: küte, kütmine, soojusvarustus, kütesüsteem
  fi: lämmitys, lämmittää, lämmitysjärjestelmä, lämpö, lämmityksen, lämmön
  fr: chauffage, chauffer
  ga: téamh, téamh lárnach, teas, córas téimh, teais
  hr: grijanje, grijati, centralno grijanje
  hu: fűtés, hőellátás, fűteni, fűtésrendszer, központi fűtés
  it: riscaldamento
  lt: šildymas, šildyti
  lv: apkure, siltumapgāde, sildīšana, siltumapgāžu
  mt: tisħin
  nl: verwarming, warmte, centrale verwarming
  pl: ogrzewanie, grzanie, ogrzewać
  pt: aquecimento
  ro: încălzire, ?căldură
  sk: vykurovanie, kúrenie, kúriť, vykurovací
  sl: ogrevanje, ogrevati, gretje
  sv: uppvärmning, värme, värmesystem, uppvärma
  see: district heating, heat pump, boiler, radiator, heating system, central heating
  see en: heater
  see es: calefactor
  see et: kütteseade
  see mt: heaters, heater
  see pt: aquecedor
  see sl: kurjava
  see sv: element

district heating:
  bg: топлофикация, централно топлоснабдяване, топлофикационен
  cs: dálkové vytápění, centrální zásobování teplem, CZT, teplo z teplárny, teplárenství
  da: fjernvarme
  de: Fernwärme, Nahwärme, Wärmenetz, Fernwärmenetz
  el: τηλεθέρμανση
  en: district heating, heat network
  es: calefacción urbana, calefacción de distrito, red de calor, district heating, calor de distrito
  et: kaugküte, kaugkütte
  fi: kaukolämpö, kaukolämpöverkko, aluelämpö, kaukolämmön, aluelämmön
  fr: chauffage urbain, réseau de chaleur
  ga: téamh ceantair
  hr: daljinsko grijanje, toplinarstvo, toplovod, centralni toplinski sustav, vrelovod
  hu: távfűtés, távhő
  it: teleriscaldamento, rete di calore, reti di teleriscaldamento
  lt: centralizuotas šildymas, šilumos tinklai, šildymas centralizuotas
  lv: centralizētā siltumapgāde, siltumtīkli, centrālā apkure
  mt: tisħin distrettwali
  nl: stadsverwarming, warmtenet, stadswarmte
  pl: ciepło systemowe, sieć ciepłownicza, ogrzewanie miejskie, ciepło z sieci, ciepłownictwo
  pt: aquecimento urbano, rede urbana de calor
  ro: termoficare, încălzire centralizată, căldură de la oraș
  sk: diaľkové vykurovanie, centrálne zásobovanie teplom, CZT
  sl: daljinsko ogrevanje, vročevod, toplovod
  sv: fjärrvärme, fjärrvärmenät
  see: heating, cogeneration, waste heat, heating plant
  broader: heating
  see bg: ТЕЦ
  see nl: blokverwarming
  see ro: Termoenergetica, RADET

heat pump:
  bg: термопомпа
  cs: tepelné čerpadlo, tepelných čerpadel
  da: varmepumpe
  de: Wärmepumpe, Wärmepumpenheizung
  el: αντλία θερμότητας, αντλίες θερμότητας
  en: heat pump
  es: bomba de calor, aerotermia
  et: soojuspump, soojuspumbad
  fi: lämpöpumppu
  fr: pompe à chaleur, PAC chauffage
  ga: teaschaidéal, teaschaidéil
  hr: dizalica topline, toplinska pumpa
  hu: hőszivattyú, hőszivattyúk, hőszivattyús fűtés
  it: pompa di calore
  lt: šilumos siurblys
  lv: siltumsūknis
  mt: pompa tas-sħana
  nl: warmtepomp
  pl: pompa ciepła
  pt: bomba de calor
  ro: pompă de căldură
  sk: tepelné čerpadlo, tepelných čerpadiel
  sl: toplotna črpalka
  sv: värmepump
  see: heating, geothermal energy, ground source heat
  broader: heating
  see da: luft-luft
  see et: maasoojuspump, õhksoojuspumba, maasoojuspumba
  see fi: ilmavesilämpöpumppu
  see lt: oras vanduo siurblys

boiler:
  bg: котел, котли
  cs: kotel, kotle
  da: kedel, ?fyr
  de: Heizkessel
  el: λέβητας, καυστήρας
  en: boiler
  es: caldera
  et: katel
  fi: lämmityskattila, kattila
  fr: chaudière
  ga: coire téimh, coire
  hr: kotao za grijanje, kotao, kotlovi
  hu: kazán
  it: caldaia, generatori di calore
  lt: šildymo katilas, katilas
  lv: apkures katls, katls
  mt: bojler, boiler
  nl: cv-ketel, verwarmingsketel, ketel
  pl: kocioł, ?piec, kotły
  pt: caldeira
  ro: centrală termică, cazan
  sk: kotol, kotly
  sl: kotel, kotli
  sv: värmepanna, panna
  see: heating, gas boiler, oil heating, wood stove, natural gas, fireplace, gas heating, chimney
  broader: heating
  see bg: пелетна камина, печка
  see cs: kamna, kotlíková dotace
  see da: oliefyr, pillefyr
  see de: Brennwertkessel
  see el: σόμπα, λέβητας πετρελαίου
  see en: furnace
  see et: ahi, ahjud, boiler, pottsepp
  see fi: puulämmitys, uuni
  see fr: chaudière à granulés
  see ga: sorn, sornóg, sornóige
  see hr: peć, peć na pelete
  see hu: kályha, fafűtés
  see it: caldaia a condensazione
  see lt: krosnis, pečius
  see lv: krāsns
  see mt: gejżer
  see pl: kopciuch
  see pt: salamandra, recuperador de calor
  see ro: sobă, centrală pe lemne
  see sk: kachle, piecka
  see sl: peč, peč na pelete
  see sv: vedeldning, kamin, vedpanna, pelletspanna

gas boiler:
  bg: газов котел
  cs: plynový kotel
  da: gasfyr
  de: Gastherme, Gaskessel
  el: λέβητας αερίου
  en: gas boiler
  es: caldera de gas
  et: gaasikatel
  fi: kaasukattila
  fr: chaudière à gaz, chaudière gaz
  ga: coirí gáis
  hr: plinski bojler
  hu: gázkazán, cirkó
  it: caldaia a gas
  lt: dujinis katilas
  lv: gāzes katls
  mt: bojler tal-gass
  nl: gasketel
  pl: piec gazowy, kocioł gazowy
  pt: caldeira a gás
  ro: centrală pe gaz
  sk: plynový kotol
  sl: plinski kotel
  sv: gaspanna
  see: boiler, gas heating, wood stove, fireplace
  broader: boiler

fireplace:
  bg: камина
  cs: krb
  da: pejs
  de: offener Kamin, Kamin
  el: τζάκι
  en: fireplace
  es: chimenea de leña
  et: kamin
  fi: takka, tulisija
  fr: foyer ouvert
  ga: tinteán
  hr: kamin
  hu: kandalló
  it: caminetto, ?camino
  lt: židinys
  lv: kamīns
  mt: fuklar
  nl: open haard
  pl: kominek, kominka
  pt: lareira
  ro: șemineu
  sk: krb, kozub
  sl: kamin
  sv: öppen spis
  see: boiler, wood stove, firewood, gas boiler

hot water:
  bg: топла вода, гореща вода
  cs: teplá voda, ohřev vody, TUV
  da: varmt vand, varmtvand, brugsvand
  de: Warmwasser, Warmwasserbereitung
  el: ζεστό νερό
  en: hot water
  es: agua caliente sanitaria, ACS, agua caliente
  et: soe vesi
  fi: lämmin käyttövesi, lämminvesi, kuuma vesi, lämminveden
  fr: eau chaude sanitaire, eau chaude
  ga: uisce te
  hr: topla voda
  hu: melegvíz, használati melegvíz, meleg víz
  it: acqua calda sanitaria, acqua calda
  lt: karštas vanduo
  lv: karstais ūdens
  mt: ilma sħun
  nl: warm water, warmwater
  pl: ciepła woda użytkowa, CWU, ciepła woda
  pt: água quente sanitária, AQS, água quente
  ro: apă caldă menajeră, apă caldă, încălzire apă
  sk: teplá voda, ohrev vody
  sl: topla voda, sanitarna voda
  sv: varmvatten
  see: heating, water consumption, water heater, solar thermal energy

water heater:
  bg: бойлер
  cs: bojler
  da: varmtvandsbeholder
  de: Boiler, Durchlauferhitzer, Warmwasserbereiter
  el: θερμοσίφωνας
  en: water heater
  es: termo eléctrico, calentador, ?termo
  et: soojaveeboiler
  fi: lämminvesivaraaja, boileri
  fr: chauffe-eau, ballon d'eau chaude, cumulus
  ga: téitheoir uisce
  hr: bojler, grijač vode
  hu: bojler, villanybojler
  it: scaldabagno, boiler, scaldacqua
  lt: vandens šildytuvas, boileris
  lv: ūdens sildītājs, boileris
  mt: heater tal-ilma, gejżer tal-ilma
  nl: boiler, geiser, doorstromer
  pl: podgrzewacz wody, bojler
  pt: esquentador, termoacumulador, ?cilindro
  ro: boiler, boilere
  sk: bojler
  sl: bojler, grelnik vode
  sv: varmvattenberedare
  see: hot water, boiler

air conditioning:
  bg: климатизация, климатик, климатици
  cs: klimatizace, klimatizační
  da: klimaanlæg, aircondition
  de: Klimaanlage, Klimagerät, Klimatisierung
  el: κλιματισμός, κλιματιστικό, aircondition
  en: air conditioning, HVAC, aircon, air conditioner, AC unit
  es: aire acondicionado, climatización, climatizador
  et: kliimaseade, konditsioneer, õhukonditsioneer, kliimaseadme
  fi: ilmastointi, ilmastointilaite, ilmastoida
  fr: climatisation, clim, climatiseur
  ga: aerchóiriú, aerchóiritheoir, aerchóirithe
  hr: klimatizacija, klima uređaj
  hu: légkondicionálás, klímaberendezés, légkondi, légkondicionáló
  it: aria condizionata, climatizzazione, condizionatore
  lt: oro kondicionavimas, kondicionierius, kondicionieriai
  lv: gaisa kondicionēšana, kondicionieris
  mt: kondizzjonament tal-arja, arja kundizzjonata, air conditioner, AC, arjakondixin
  nl: airconditioning, airco
  pl: klimatyzacja, ?klima, klimatyzator
  pt: ar condicionado, climatização, AVAC, aparelho de ar
  ro: aer condiționat, climatizare, aparate de aer condiționat, ?AC
  sk: klimatizácia, klíma do bytu, klimatizačný
  sl: klimatizacija, klimatska naprava, klima
  sv: luftkonditionering, AC, luftkonditioneringsanläggning
  see: cooling, ventilation, heating, indoor air, heatwave, heat recovery, district cooling
  broader: cooling
  see bg: вентилатор
  see da: ventilator, udluftning, køleanlæg
  see es: aire frío
  see fi: tuuletin
  see fr: VMC
  see hr: ventilator
  see hu: ventilátor
  see mt: fann
  see nl: ventilator
  see pl: wentylator

cooling:
  bg: охлаждане
  cs: chlazení
  da: køling
  de: Kühlung, Kälteversorgung
  el: ψύξη
  en: cooling
  es: refrigeración
  et: jahutus
  fi: jäähdytys, viilennys
  fr: refroidissement
  ga: fuarú, fuaraithe
  hr: hlađenje
  hu: hűtés
  it: raffrescamento
  lt: vėsinimas
  lv: dzesēšana
  mt: tkessiħ
  nl: koeling, koelen
  pl: chłodzenie
  pt: refrigeração, arrefecimento
  ro: răcire
  sk: chladenie
  sl: hlajenje
  sv: kylning, kyla
  see: air conditioning, district cooling, ventilation, heat recovery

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
  de: Abwärme
  el: απορριπτόμενη θερμότητα
  en: waste heat, excess heat
  es: calor residual
  et: heitsoojus, jääksoojus
  fi: hukkalämpö, hukkalämmön
  fr: chaleur fatale
  ga: dramhtheas, dramhthis
  hr: otpadna toplina
  hu: hulladékhő
  it: calore di scarto
  lt: atliekinė šiluma
  lv: siltuma atlikums
  mt: sħana mormija
  nl: restwarmte
  pl: ciepło odpadowe
  pt: calor residual
  ro: căldură reziduală
  sk: odpadové teplo
  sl: odvečna toplota, odpadna toplota
  sv: spillvärme, restvärme
  see: district heating, energy efficiency, heat recovery
  see de: Abwärmekataster

heat recovery:
  bg: рекуперация
  cs: rekuperace
  da: varmegenvinding
  de: Wärmerückgewinnung
  el: ανάκτηση θερμότητας
  en: heat recovery
  es: recuperación de calor
  et: soojustagastus
  fi: lämmön talteenotto
  fr: récupération de chaleur
  ga: aisghabháil teasa
  hr: rekuperacija
  hu: hővisszanyerés
  it: recupero di calore
  lt: rekuperacija
  lv: siltuma atgūšana, rekuperācija
  mt: irkupru tas-sħana
  nl: warmteterugwinning
  pl: odzysk ciepła, rekuperacja
  pt: recuperação de calor
  ro: recuperare de căldură
  sk: rekuperácia
  sl: rekuperacija
  sv: värmeåtervinning
  see: waste heat, energy efficiency, air conditioning, ventilation, cooling

heat planning:
  bg: планиране на отоплението
  cs: územní energetická koncepce
  da: varmeplan, varmeplanlægning, varmeatlas
  de: kommunale Wärmeplanung, Wärmeplan, Wärmeatlas
  el: σχέδιο θέρμανσης
  en: heat planning, municipal heat plan
  es: planificación térmica
  et: soojusmajanduse arengukava
  fi: lämpösuunnitelma
  fr: planification de la chaleur, schéma directeur chaleur
  ga: pleanáil teasa
  hr: planiranje grijanja
  hu: hőellátási terv
  it: pianificazione del calore
  lt: šilumos ūkio specialusis planas
  lv: siltumapgādes plānošana
  mt: ippjanar tat-tisħin
  nl: warmtevisie, warmteplan, transitievisie warmte
  pl: plan zaopatrzenia w ciepło
  pt: planeamento do aquecimento
  ro: planificarea încălzirii
  sk: koncepcia tepelnej energetiky
  sl: načrtovanje ogrevanja
  sv: värmeplan
  see: heating, district heating, heat demand, gas-free
  see bg: топлинна карта
  see cs: tepelná mapa
  see el: χάρτης θερμότητας, θερμικός χάρτης
  see es: mapa de calor de demanda
  see fi: lämpökartta
  see hr: toplinska karta
  see hu: hőtérkép
  see lv: siltuma karte
  see mt: mappa tas-sħana
  see pt: mapa de calor
  see ro: hartă termică
  see sk: tepelná mapa
  see sl: toplotna karta

insulation:
  bg: топлоизолация, изолация
  cs: zateplení, tepelná izolace, zateplování, izolace, zateplit
  da: isolering, efterisolering, isolere
  de: Wärmedämmung, Dämmung, dämmen, Isolierung
  el: θερμομόνωση, μόνωση, μόνωση κτιρίων
  en: insulation, thermal insulation
  es: aislamiento térmico, ?aislamiento, ?aislar
  et: soojustamine, soojustus, soojustamise
  fi: lämmöneristys, eristys, eristää, lisäeristys, lämmöneristyksen, eristyksen
  fr: isolation thermique, isolation
  ga: insliú, inslithe
  hr: toplinska izolacija, izolacija
  hu: hőszigetelés, szigetelés, szigetelni
  it: isolamento termico, cappotto termico, coibentazione, isolare casa, ?isolamento
  lt: šiltinimas, termoizoliacija
  lv: siltināšana, siltumizolācija
  mt: insulazzjoni termali, insulazzjoni
  nl: isolatie, woningisolatie, isoleren
  pl: ocieplenie, izolacja termiczna, docieplenie, ?izolacja
  pt: isolamento térmico, ?isolamento, isolar a casa
  ro: izolație termică, anvelopare, ?izolație, termoizolație, izolare termică
  sk: zatepľovanie, tepelná izolácia, zateplenie, izolácia, zatepliť, izolácií
  sl: toplotna izolacija, izolacija, izolacija hiše
  sv: isolering, tilläggsisolering, isolera, värmeisolering
  see: energy efficiency, energy renovation, double glazing, energy performance certificate, renovation, energy advice
  see bg: стиропор, саниране на блок
  see cs: polystyren
  see da: hulmursisolering, loftisolering
  see de: Dämmstoff
  see el: θερμοπρόσοψη
  see en: loft insulation, cavity wall insulation
  see es: SATE
  see et: villa
  see fr: isolation des combles
  see hr: stiropor, toplinska fasada
  see hu: szigetelőanyag, nyílászárócsere, nyílászárócserék
  see lt: vata
  see lv: vate
  see nl: verduurzamen woning, spouwmuurisolatie, dakisolatie
  see pl: styropian, wełna mineralna
  see pt: capoto
  see ro: polistiren
  see sk: polystyrén
  see sl: stiropor
  see sv: vindsisolering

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
  fr: diagnostic de performance énergétique, DPE, certificat PEB, diagnostic énergétique, classe énergétique
  ga: rátáil fuinnimh foirgnimh, BER
  hr: energetski certifikat, energetski razred
  hu: energetikai tanúsítvány, energiatanúsítvány, energetikai besorolás
  it: attestato di prestazione energetica, APE edifici, classe energetica, certificazione energetica, certificato energetico, ?APE, attestati di prestazione energetica
  lt: energinio naudingumo sertifikatas, energinė klasė, namo energinė klasė
  lv: energosertifikāts, ēkas energosertifikāts, energoefektivitātes klase
  mt: ċertifikat tal-enerġija, ċertifikat EPC
  nl: energielabel, EPC, energieprestatiecertificaat, EPC-attest, energieklasse
  pl: świadectwo charakterystyki energetycznej, świadectwo energetyczne, certyfikat energetyczny, klasa energetyczna budynku
  pt: certificado energético, classe energética, certificação energética
  ro: certificat energetic, certificat de performanță energetică, clasă energetică, certificat energetic apartament
  sk: energetický certifikát
  sl: energetska izkaznica
  sv: energideklaration, energiklass, energideklarera
  see: building energy, insulation
  see fr: passoire thermique
  see it: CENED
  see lt: pastato energinis naudingumas
  see pt: eficiência do edifício
  see sk: energetická hospodárnosť budov

building energy:
  bg: енергийно потребление на сгради
  cs: energetická náročnost budov
  da: bygningers energiforbrug
  de: Gebäudeenergie, Energieverbrauch von Gebäuden
  el: ενεργειακή κατανάλωση κτιρίων, ενεργειακή απόδοση κτιρίων
  en: building energy use, energy consumption of buildings
  es: consumo energético de edificios
  et: hoonete energiatarbimine, hoonete energiatarbimise
  fi: rakennusten energiankulutus
  fr: consommation énergétique des bâtiments
  ga: fuinneamh foirgneamh
  hr: potrošnja energije u zgradama
  hu: épületenergetika, épületenergetikai
  it: consumi energetici degli edifici
  lt: pastatų energijos suvartojimas
  lv: ēku energopatēriņš
  mt: enerġija fil-bini
  nl: energieverbruik gebouwen
  pl: zużycie energii w budynkach
  pt: consumo energético dos edifícios
  ro: consum energetic al clădirilor
  sk: energetická spotreba budov
  sl: raba energije v stavbah
  sv: byggnaders energianvändning
  see: energy consumption, energy performance certificate, passive house, zero-energy building, facility management, low-energy house
  broader: energy consumption
  see de: Gebäudeenergiegesetz, GEG

zero-energy building:
  bg: сграда с почти нулево потребление
  cs: téměř nulová budova
  da: nulenergihus, lavenergihus
  de: Nullenergiehaus, Niedrigenergiehaus
  el: κτίριο μηδενικής ενέργειας
  en: zero-energy building, NZEB
  es: edificio de consumo casi nulo
  et: liginullenergiahoone
  fi: nollaenergiatalo
  fr: bâtiment à énergie quasi nulle
  ga: foirgneamh nach mór neodrach
  hr: zgrada gotovo nulte energije
  hu: közel nulla energiaigényű épület
  it: NZEB
  lt: beveik nulinės energijos pastatas
  lv: gandrīz nulles enerģijas ēka
  mt: NZEB
  nl: energieneutraal gebouw, energieneutraal
  pl: budynek zeroenergetyczny
  pt: NZEB
  ro: nZEB
  sk: takmer nulová budova
  sl: skoraj nič-energijska stavba
  sv: nollenergihus
  see: building energy, passive house
  broader: sustainable building

building automation:
  bg: сградна автоматизация
  cs: automatizace budov, řízení budov
  da: bygningsautomation, CTS-anlæg, bygningsautomatik
  de: Gebäudeautomation, Gebäudeleittechnik
  el: αυτοματισμός κτιρίων, BMS
  en: building automation, building management system, BMS
  es: automatización de edificios, domótica de edificios
  et: hooneautomaatika
  fi: rakennusautomaatio
  fr: GTB, gestion technique centralisée, GTC
  ga: uathoibriú foirgneamh
  hr: automatizacija zgrada
  hu: épületautomatizálás, épületfelügyelet, épületfelügyeleti
  it: automazione degli edifici, building automation, BACS
  lt: pastatų automatika, pastatų valdymo sistema
  lv: ēku automatizācija
  mt: awtomatizzazzjoni tal-bini, awtomazzjoni tal-bini
  nl: gebouwautomatisering, gebouwbeheersysteem
  pl: automatyka budynkowa, BMS
  pt: automação de edifícios, gestão técnica centralizada, domótica de edifícios, GTC
  ro: automatizarea clădirilor, BMS
  sk: automatizácia budov
  sl: avtomatizacija stavb
  sv: fastighetsautomation, byggnadsautomation
  see: building energy, smart building, smart home, energy management, thermostat
  broader: automation
  see sv: styr- och reglerteknik

energy label:
  bg: енергиен етикет
  cs: energetický štítek
  da: energimærkning af produkter
  de: Energielabel, Energieverbrauchskennzeichnung
  el: ενεργειακή ετικέτα
  en: energy label
  es: etiqueta energética, clase energética
  et: energiamärgistus
  fi: energiamerkintä
  fr: étiquette énergie, étiquette énergétique, classe énergie
  ga: lipéad fuinnimh
  hr: energetska oznaka
  hu: energiacímke, energiacímkék
  it: etichetta energetica, classe energetica elettrodomestici, classe di efficienza
  lt: energijos vartojimo efektyvumo etiketė
  lv: energomarķējums
  mt: tikketta tal-enerġija
  nl: energie-etiket
  pl: etykieta energetyczna
  pt: etiqueta energética, rótulo energético
  ro: etichetă energetică
  sk: energetický štítok
  sl: energijska nalepka
  sv: energimärkning
  see: household appliance, energy efficiency, ecodesign
  see de: EPREL
  see en: EPREL

ecodesign:
  bg: екодизайн
  cs: ekodesign
  da: ecodesign
  de: Ökodesign
  el: οικολογικός σχεδιασμός
  en: ecodesign
  es: ecodiseño
  et: ökodisain
  fi: ekosuunnittelu
  fr: écoconception
  ga: éicidhearadh
  hr: ekološki dizajn, ekodizajn
  hu: ökotervezés
  it: ecodesign, progettazione ecocompatibile
  lt: ekologinis projektavimas
  lv: ekodizains
  mt: ekodisinn
  nl: ecodesign
  pl: ekoprojekt
  pt: conceção ecológica, ecodesign
  ro: proiectare ecologică, ecodesign
  sk: ekodizajn
  sl: okoljsko primerna zasnova
  sv: ekodesign
  see: energy label, energy efficiency

lighting:
  bg: осветление, светлина
  cs: osvětlení, světlo, světel
  da: belysning, lys
  de: Beleuchtung, ?Licht
  el: φωτισμός, φώτα
  en: lighting
  es: iluminación, ?luces
  et: valgustus
  fi: valaistus, valot, valaistuksen
  fr: éclairage, ?lumière, éclairer
  ga: soilsiú, soilse, solas, soilsithe
  hr: rasvjeta, svjetlo
  hu: világítás, fény
  it: illuminazione, luci
  lt: apšvietimas
  lv: apgaismojums
  mt: dwal
  nl: verlichting, ?licht
  pl: oświetlenie
  pt: iluminação
  ro: iluminat
  sk: osvetlenie, svetlo, svetiel
  sl: razsvetljava, luč
  sv: belysning, ljus
  see: street lighting, light fixture, light bulb, LED lighting, energy efficiency
  see bg: лампа
  see cs: lampa
  see da: lampe, lysstofrør
  see de: Lampen
  see el: λάμπες
  see en: lamps
  see es: lámparas
  see et: lamp
  see fi: lamppu
  see ga: lampa
  see hr: lampa
  see hu: lámpa
  see lt: lempos
  see lv: lampas
  see mt: lampi
  see pt: candeeiro
  see ro: lampă
  see sk: lampa
  see sv: lampa, lysrör

street lighting:
  bg: улично осветление, улични лампи
  cs: veřejné osvětlení, pouliční osvětlení, pouliční lampa
  da: gadebelysning, vejbelysning, gadelampe, gadelygte
  de: Straßenbeleuchtung, Straßenlaterne, Straßenlampen, Laterne
  el: οδικός φωτισμός, οδοφωτισμός, φωτισμός δρόμων, δημοτικός φωτισμός, φωτιστικά δρόμου
  en: street lighting, street lights, public lighting, streetlight
  es: alumbrado público, farolas, alumbrado, luz de la calle
  et: tänavavalgustus, tänavalamp, tänavalambi
  fi: katuvalaistus, katuvalo, katulamppu, katuvalaisin, katuvalaistuksen, katuvalaisimen
  fr: éclairage public, lampadaire, réverbère
  ga: soilsiú sráide, soilse sráide
  hr: javna rasvjeta, ulična rasvjeta, ulične lampe, ulična svjetiljka
  hu: közvilágítás, utcai lámpa, utcai világítás
  it: illuminazione pubblica, lampioni, luce stradale
  lt: gatvių apšvietimas, gatvių šviestuvai
  lv: ielu apgaismojums, ielu lampas, laternas
  mt: dawl tat-toroq, lampi tat-triq, dawl fit-triq
  nl: straatverlichting, openbare verlichting, straatlantaarn, straatlamp
  pl: oświetlenie uliczne, latarnie uliczne, lampy uliczne, latarnia
  pt: iluminação pública, candeeiro de rua, iluminação de rua
  ro: iluminat public, lumini stradale, felinar
  sk: verejné osvetlenie, pouličné osvetlenie, pouličná lampa
  sl: javna razsvetljava, ulična razsvetljava, ulične svetilke, ulična luč
  sv: gatubelysning, gatlykta, gatlampor, gatljus
  see: lighting, lamp post, light failure, light pollution, road, light fixture
  broader: lighting

electricity price:
  bg: цена на електроенергията, цена на тока, цена на киловатчас, цена ток
  cs: cena elektřiny, cena proudu, cena kWh
  da: elpris, elpriser, strømpris
  de: Strompreis, Stromkosten
  el: τιμή ρεύματος, τιμή ηλεκτρικής ενέργειας, τιμή κιλοβατώρας, χρέωση ρεύματος
  en: electricity price, power price, cost of electricity, electricity costs
  es: precio de la luz, precio de la electricidad, precio kWh, tarifa de luz
  et: elektrihind, elektri hind, kilovatt-tunni hind, elektrihinna
  fi: sähkön hinta, sähkönhinta
  fr: prix de l'électricité, prix du kWh
  ga: praghas leictreachais, praghsanna leictreachais
  hr: cijena električne energije, cijena struje, cijena kWh
  hu: áram ára, villamosenergia-ár, áramár, villanyár
  it: prezzo dell'energia elettrica, prezzo elettricità, prezzo luce, costo elettricità, prezzo kWh
  lt: elektros kaina, elektros energijos kaina, kilovatvalandės kaina
  lv: elektrības cena, elektroenerģijas cena
  mt: prezz tal-elettriku, prezz tad-dawl, tariffi tad-dawl
  nl: stroomprijs, elektriciteitsprijs, stroomprijzen, elektriciteitsprijzen
  pl: cena prądu, cena energii elektrycznej, cena kWh
  pt: preço da eletricidade, preço da luz, preço do kWh, custo da eletricidade
  ro: prețul energiei electrice, preț curent electric, prețul curentului, preț kWh
  sk: cena elektriny, cena prúdu, cena kWh
  sl: cena električne energije, cena elektrike, cena toka, cena kWh
  sv: elpris, elpriser, elkostnad
  see: electricity market, energy price, energy tariff, electricity spot price
  see es: PVPC
  see et: Nord Pool
  see lv: Nord Pool
  see nl: dynamische prijzen
  see pl: taryfa G11
  broader: energy price

electricity spot price:
  bg: борсова цена на тока
  cs: spotová cena elektřiny
  da: spotpris
  de: Spotpreis, Börsenstrompreis
  el: χονδρική τιμή ρεύματος
  en: spot price, day-ahead price
  es: precio spot
  et: börsihind
  fi: pörssisähkö, spot-hinta
  fr: prix spot
  ga: spotphraghas
  hr: spot cijena
  hu: tőzsdei áramár
  it: prezzo spot, PUN
  lt: Nord Pool kaina
  lv: elektrības biržas cena
  mt: prezz spot
  nl: spotprijs
  pl: cena spot
  pt: preço spot
  ro: preț spot
  sk: spotová cena elektriny
  sl: borzna cena elektrike
  sv: spotpris, timpris el, kvartspris
  see: electricity price, electricity market, energy trading
  broader: electricity price

energy price:
  bg: цени на енергията
  cs: ceny energií, zdražování energií
  da: energipriser, energiomkostninger
  de: Energiepreise, Energiekosten
  el: τιμές ενέργειας, ενεργειακό κόστος
  en: energy price, energy costs, cost of energy
  es: precio de la energía, coste de la energía
  et: energiahinnad, energia hind
  fi: energian hinta, energianhinta
  fr: prix de l'énergie
  ga: praghas fuinnimh, praghsanna fuinnimh
  hr: cijene energije, poskupljenje energije
  hu: energiaárak
  it: prezzi dell'energia, costo dell'energia
  lt: energijos kainos
  lv: enerģijas cenas
  mt: prezzijiet tal-enerġija
  nl: energieprijzen, energieprijs, energiekosten
  pl: ceny energii
  pt: preços da energia, custo da energia
  ro: prețurile energiei, preț energie
  sk: ceny energií, zdražovanie energií
  sl: cene energije, podražitev energije
  sv: energipriser, energikostnad
  see: electricity price, gas price, heating costs, fuel price, energy
  see bg: поскъпване на тока
  see de: Fernwärmepreis
  see hu: rezsi, rezsicsökkentés
  see lv: siltuma tarifs, apkures tarifs

energy tariff:
  bg: тарифа за ток, тарифа на тока
  cs: tarif elektřiny
  da: elaftale, strømaftale
  de: Stromtarif, Stromvertrag, Energietarif
  el: τιμολόγιο ρεύματος, πρόγραμμα ρεύματος
  en: energy tariff, electricity tariff
  es: tarifa eléctrica
  et: elektripakett, elektrileping
  fi: sähkösopimus, sähkösopimukset
  fr: tarif de l'électricité, contrat d'électricité
  ga: taraif leictreachais
  hr: tarifa električne energije
  hu: áramtarifa, áramszerződés
  it: tariffa elettrica, contratto luce, tariffe luce
  lt: elektros tarifas, elektros planas
  lv: elektrības tarifs, elektrības līgums
  mt: tariffa tal-elettriku
  nl: energietarief, energiecontract, energietarieven, stroomcontract
  pl: taryfa za prąd, taryfa energetyczna
  pt: tarifa de eletricidade, tarifa da luz
  ro: tarif energie electrică, ofertă energie electrică
  sk: tarifa elektriny
  sl: tarifa za elektriko
  sv: elavtal
  see: electricity price, energy supplier, energy bill, price comparison, energy price, electricity bill, electricity supplier
  see bg: смяна доставчик ток
  see cs: změna dodavatele energií
  see da: skifte elselskab, billig strøm
  see de: Gastarif, Ökostromtarif
  see el: φθηνό ρεύμα
  see en: dynamic tariff, switch energy supplier
  see es: tarifa de gas
  see et: odavam elekter
  see fi: sähköyhtiö, sähkön kilpailutus, halpa sähkö
  see fr: heures creuses
  see hr: promjena opskrbljivača, režije struja
  see hu: rezsiszámla
  see lt: nepriklausomas tiekėjas, Ignitis, pigesnė elektra
  see lv: Latvenergo, Elektrum, lētāka elektrība
  see mt: ARMS
  see nl: energie vergelijken
  see pl: tani prąd, zmiana sprzedawcy prądu
  see pt: mudar de comercializador
  see ro: comparator energie
  see sk: zmena dodávateľa energií
  see sl: menjava dobavitelja elektrike
  see sv: elhandel, byta elavtal
  broader: energy price

electricity market:
  bg: пазар на електроенергия, енергийна борса
  cs: trh s elektřinou, energetická burza
  da: elmarked
  de: Strommarkt, Energiebörse, Strombörse
  el: αγορά ηλεκτρικής ενέργειας, χρηματιστήριο ενέργειας, χονδρεμπορική αγορά ρεύματος
  en: electricity market, power exchange
  es: mercado eléctrico
  et: elektriturg, elektribörs, elektriturud, elektribörsi
  fi: sähkömarkkinat, sähköpörssi
  fr: marché de l'électricité, bourse de l'électricité
  ga: margadh leictreachais
  hr: tržište električne energije, burza električne energije
  hu: árampiac, villamosenergia-piac, áramtőzsde
  it: mercato elettrico, borsa elettrica
  lt: elektros rinka, elektros birža
  lv: elektroenerģijas tirgus, elektroenerģijas birža, elektrības birža
  mt: suq tal-elettriku
  nl: elektriciteitsmarkt, stroommarkt, energiebeurs
  pl: rynek energii, giełda energii
  pt: mercado de eletricidade
  ro: piața de energie electrică, bursa de energie
  sk: trh s elektrinou
  sl: trg električne energije, borza električne energije
  sv: elmarknad, elbörs
  see: electricity price, balancing energy, energy trading
  see cs: OTE
  see en: ENTSO-E
  see es: OMIE
  see it: GME
  see pl: TGE
  see pt: OMIP
  see ro: OPCOM

energy trading:
  bg: търговия с енергия
  cs: obchodování s energií
  da: energihandel
  de: Energiehandel, Stromhandel
  el: εμπορία ενέργειας
  en: energy trading
  es: comercio de energía
  et: energiakaubandus
  fi: energiakauppa
  fr: négoce d'énergie
  ga: trádáil fuinnimh
  hr: trgovanje energijom
  hu: energiakereskedelem, energiakereskedelmi
  it: trading di energia
  lt: prekyba energija
  lv: enerģijas tirdzniecība
  mt: kummerċ tal-enerġija
  nl: energiehandel
  pl: handel energią
  pt: comércio de energia
  ro: tranzacționare de energie
  sk: obchodovanie s energiou
  sl: trgovanje z energijo
  sv: energihandel
  see: electricity market, electricity spot price

balancing energy:
  bg: балансираща енергия
  cs: regulační energie
  da: balancekraft, regulerkraft
  de: Regelenergie, Regelleistung, Ausgleichsenergie
  el: ενέργεια εξισορρόπησης
  en: balancing energy
  es: energía de balance
  et: reguleerimisenergia, sagedusreserv, tasakaaluenergia
  fi: säätösähkö, reservimarkkinat
  fr: énergie d'équilibrage, réserve de puissance
  ga: fuinneamh cothromaithe
  hr: energija uravnoteženja
  hu: kiegyenlítő energia
  it: energia di bilanciamento
  lt: balansavimo energija
  lv: balansēšanas enerģija, balansēšanas jauda
  mt: enerġija ta' bbilanċjar
  nl: balanceringsenergie, regelvermogen
  pl: energia bilansująca
  pt: energia de regulação
  ro: energie de echilibrare
  sk: regulačná energia
  sl: izravnalna energija
  sv: balanskraft, reglerkraft
  see: electricity market, electricity grid, smart grid, ancillary services, grid frequency, demand response
  broader: ancillary services
  see cs: odchylka soustavy
  see en: frequency regulation
  see lt: papildomos paslaugos
  see nl: onbalans
  see sk: odchýlka sústavy
  see sv: frekvensreglering

ancillary services:
  bg: допълнителни услуги в енергетиката
  cs: podpůrné služby, podpůrných služeb
  da: systemydelser
  de: Systemdienstleistungen
  el: επικουρικές υπηρεσίες
  en: ancillary services
  es: servicios de ajuste
  et: süsteemiteenused
  fi: järjestelmäpalvelut
  fr: services système
  ga: seirbhísí coimhdeacha
  hr: pomoćne usluge
  hu: rendszerszintű szolgáltatások
  it: servizi di dispacciamento
  lt: sisteminės paslaugos
  lv: sistēmas palīgpakalpojumi
  mt: servizzi anċillari
  nl: systeemdiensten
  pl: usługi systemowe
  pt: serviços de sistema
  ro: servicii de sistem
  sk: podporné služby, podporných služieb
  sl: sistemske storitve
  sv: stödtjänster
  see: balancing energy, electricity grid, grid frequency

grid frequency:
  bg: честота на мрежата
  cs: frekvence sítě
  da: netfrekvens
  de: Netzfrequenz
  el: συχνότητα δικτύου
  en: grid frequency
  es: frecuencia de red
  et: võrgusagedus
  fi: verkon taajuus
  fr: fréquence du réseau
  ga: minicíocht eangaí
  hr: frekvencija mreže
  hu: hálózati frekvencia
  it: frequenza di rete
  lt: tinklo dažnis
  lv: tīkla frekvence
  mt: frekwenza tal-grilja
  nl: netfrequentie
  pl: częstotliwość sieci
  pt: frequência da rede
  ro: frecvența rețelei
  sk: frekvencia siete
  sl: omrežna frekvenca
  sv: nätfrekvens
  see: balancing energy, power quality, ancillary services

energy forecast:
  bg: енергийна прогноза
  cs: energetická prognóza
  da: energiprognose
  de: Energieprognose
  el: ενεργειακή πρόβλεψη
  en: energy forecast
  es: previsión energética
  et: energiaprognoos
  fi: energiaennuste
  fr: prévision énergétique
  ga: réamhaisnéis fuinnimh
  hr: energetska prognoza
  hu: energia-előrejelzés
  it: previsione energetica
  lt: energijos prognozė
  lv: enerģijas prognoze
  mt: tbassir tal-enerġija
  nl: energievoorspelling
  pl: prognoza energetyczna
  pt: previsão energética
  ro: prognoză energetică
  sk: energetická prognóza
  sl: energetska napoved
  sv: elprognos
  see: load forecast, generation forecast, weather forecast, electricity consumption, electricity generation, energy model
  broader: prediction
  see da: produktionsprognose for vindkraft
  see en: wind power forecast, solar forecast
  see es: previsión eólica
  see fi: tuulivoimaennuste
  see sv: vindkraftsprognos

load forecast:
  bg: прогноза за потребление на енергия
  cs: predikce spotřeby energie
  da: forbrugsprognose
  de: Lastprognose
  el: πρόβλεψη φορτίου
  en: load forecast
  es: previsión de demanda eléctrica
  et: tarbimisprognoos
  fi: kulutusennuste
  fr: prévision de consommation
  ga: réamhaisnéis ualaigh
  hr: predviđanje potrošnje energije
  hu: terhelésbecslés
  it: previsione dei consumi
  lt: energijos poreikio prognozė
  lv: enerģijas patēriņa prognoze
  mt: tbassir tat-tagħbija
  nl: belastingvoorspelling
  pl: prognoza zapotrzebowania na energię
  pt: previsão de consumo de energia
  ro: prognoză de consum
  sk: predikcia spotreby
  sl: napoved porabe energije
  sv: förbrukningsprognos
  see: energy forecast, electricity consumption, demand forecast, generation forecast
  broader: energy forecast

generation forecast:
  bg: прогноза за производство
  cs: predikce výroby
  da: produktionsprognose
  de: Einspeiseprognose, Ertragsprognose, Erzeugungsprognose
  el: πρόβλεψη παραγωγής ΑΠΕ
  en: generation forecast, power production forecast
  es: previsión de producción
  et: tootmisprognoos
  fi: tuotantoennuste
  fr: prévision de production
  ga: réamhaisnéis giniúna
  hr: prognoza proizvodnje
  hu: termelési előrejelzés
  it: previsione della produzione rinnovabile
  lt: gamybos prognozė
  lv: ražošanas prognoze
  mt: tbassir tal-ġenerazzjoni
  nl: opwekvoorspelling
  pl: prognoza produkcji OZE
  pt: previsão de produção renovável
  ro: prognoză de producție
  sk: predikcia výroby energie
  sl: napoved proizvodnje
  sv: produktionsprognos
  see: energy forecast, electricity generation, weather forecast, load forecast
  broader: energy forecast

guarantee of origin:
  bg: гаранция за произход
  cs: záruka původu
  da: oprindelsesgaranti
  de: Grünstromzertifikat, ?Herkunftsnachweis
  el: εγγύηση προέλευσης
  en: guarantee of origin, renewable energy certificate
  es: garantía de origen
  et: päritolutunnistus, päritolutunnistused
  fi: alkuperätakuu, sähkön alkuperä
  fr: garantie d'origine
  ga: ráthaíocht tionscnaimh
  hr: jamstvo podrijetla
  hu: származási garancia, zöldáram-igazolás
  it: garanzia di origine
  lt: kilmės garantija
  lv: izcelsmes apliecinājums
  mt: garanzija tal-oriġini
  nl: garantie van oorsprong
  pl: gwarancja pochodzenia
  pt: garantia de origem
  ro: garanție de origine
  sk: záruka pôvodu
  sl: potrdilo o izvoru
  sv: ursprungsgaranti
  see: renewable energy, electricity market, power purchase agreement, green electricity
  see de: Stromkennzeichnung
  see nl: stroometikettering

power purchase agreement:
  bg: договор за изкупуване на електроенергия
  cs: smlouva o nákupu elektřiny
  da: elkøbsaftale, PPA
  de: Stromabnahmevertrag, PPA
  el: σύμβαση αγοράς ενέργειας
  en: power purchase agreement, PPA
  es: contrato de compra de energía
  et: elektriostuleping
  fi: sähkönostosopimus
  fr: contrat d'achat d'électricité
  ga: comhaontú ceannaigh cumhachta
  hr: ugovor o kupnji električne energije
  hu: áramvásárlási szerződés
  it: accordo di acquisto di energia
  lt: elektros pirkimo sutartis, PPA
  lv: elektroenerģijas pirkuma līgums
  mt: ftehim għax-xiri tal-enerġija
  nl: stroomafnameovereenkomst, PPA
  pl: umowa zakupu energii, PPA
  pt: contrato de aquisição de energia, PPA
  ro: contract de achiziție de energie, PPA
  sk: zmluva o nákupe elektriny
  sl: pogodba o nakupu električne energije, PPA
  sv: elköpsavtal, PPA
  see: guarantee of origin, electricity market
  broader: contract

emissions trading:
  bg: търговия с емисии, въглеродни квоти, ETS
  cs: emisní povolenky, obchodování s emisemi, ETS, emisních povolenek
  da: kvotehandel, CO2-kvoter, kvotesystem
  de: Emissionshandel, Emissionszertifikate, CO2-Zertifikate, ETS
  el: εμπορία ρύπων, δικαιώματα εκπομπών, δικαιώματα CO2, ETS
  en: emissions trading, ETS, carbon market, emission allowances
  es: comercio de emisiones, derechos de emisión, mercado de carbono
  et: heitkogustega kauplemine, HKS, CO2 kvoot
  fi: päästökauppa, päästöoikeus, päästöoikeudet, päästökauppajärjestelmä
  fr: marché du carbone, quotas d'émission, droits à polluer, EU ETS, quota carbone
  ga: trádáil astaíochtaí
  hr: trgovanje emisijama, emisijske jedinice, ETS
  hu: kibocsátáskereskedelem, kvótakereskedelem, CO2-kvóta, ETS, kibocsátáskereskedelmi
  it: scambio di quote di emissione, ETS, quote di CO2, mercato del carbonio
  lt: apyvartiniai taršos leidimai, prekyba taršos leidimais
  lv: emisiju tirdzniecība, emisijas kvotas
  mt: negozjar tal-emissjonijiet
  nl: emissiehandel, emissierechten, ETS, emissiehandelssysteem, CO2-rechten
  pl: handel emisjami, uprawnienia do emisji, ETS
  pt: comércio de emissões, licenças de emissão, CELE, mercado de carbono, licenças de CO2
  ro: comercializarea emisiilor, certificate de emisii, certificate de CO2, piața carbonului
  sk: obchodovanie s emisiami, emisné kvóty, ETS
  sl: trgovanje z emisijami, emisijski kuponi, ETS
  sv: utsläppshandel, utsläppsrätter, ETS
  see: greenhouse gas, carbon price, carbon offset, carbon tax, industrial emissions, climate neutrality

carbon price:
  bg: цена на въглерода
  cs: cena uhlíku
  da: CO2-pris
  de: CO2-Preis
  el: τιμή άνθρακα
  en: carbon price
  es: precio del carbono
  et: kvoodihind, kvoodihinna
  fi: hiilidioksidin hinta
  fr: prix du carbone
  ga: praghas carbóin
  hr: cijena ugljika
  hu: kvótaár
  it: prezzo del carbonio
  lt: anglies dioksido kaina
  lv: oglekļa cena
  mt: prezz tal-karbonju
  nl: CO2-prijs
  pl: cena emisji CO2
  pt: preço do carbono
  ro: prețul carbonului
  sk: cena uhlíka
  sl: cena ogljika
  sv: koldioxidpris
  see: emissions trading, carbon tax, carbon offset

carbon offset:
  bg: въглеродни кредити
  cs: uhlíkové kredity
  da: klimakompensation
  de: CO2-Kompensation
  el: αντιστάθμιση άνθρακα
  en: carbon offset, carbon credits
  es: compensación de CO2, créditos de carbono
  et: süsinikukrediit
  fi: päästökompensaatio
  fr: compensation carbone, crédits carbone
  ga: fritháireamh carbóin
  hr: ugljični krediti
  hu: karbonkredit
  it: compensazione CO2, crediti di carbonio
  lt: anglies kreditai
  lv: oglekļa kredīti
  mt: krediti tal-karbonju
  nl: CO2-compensatie
  pl: kredyty węglowe
  pt: compensação de carbono, créditos de carbono
  ro: credite de carbon
  sk: uhlíkové kredity
  sl: ogljični krediti
  sv: klimatkompensation
  see: emissions trading, climate neutrality, carbon capture, carbon tax, carbon price, carbon sink
  broader: climate action

carbon intensity:
  bg: емисии от електроенергия
  cs: emisní faktor elektřiny, uhlíková intenzita elektřiny
  da: CO2-udledning fra strøm
  de: CO2-Intensität des Stroms, Strom-CO2
  el: ένταση άνθρακα
  en: carbon intensity of electricity, grid carbon intensity
  es: intensidad de carbono de la electricidad
  et: elektri süsinikumahukus
  fi: sähkön päästökerroin
  fr: intensité carbone de l'électricité
  ga: déine charbóin leictreachais
  hr: ugljični intenzitet struje
  hu: áram karbonintenzitása
  it: intensità di carbonio dell'elettricità
  lt: elektros anglies intensyvumas
  lv: elektroenerģijas oglekļa intensitāte
  mt: intensità tal-karbonju
  nl: CO2-intensiteit stroom
  pl: emisyjność energii elektrycznej
  pt: intensidade carbónica da eletricidade
  ro: intensitatea de carbon a energiei
  sk: uhlíková intenzita elektriny
  sl: ogljična intenzivnost elektrike
  sv: elens klimatpåverkan
  see: greenhouse gas, electricity generation, carbon footprint, emission factor

emission factor:
  bg: емисионен фактор
  cs: emisní faktor
  da: emissionsfaktor
  de: Emissionsfaktor
  el: συντελεστής εκπομπών
  en: emission factor
  es: factor de emisión
  et: eriheitetegur
  fi: päästökerroin, päästökertoimen
  fr: facteur d'émission
  ga: fachtóir astaíochta
  hr: emisijski faktor
  hu: kibocsátási tényező
  it: fattore di emissione
  lt: taršos faktorius
  lv: emisijas faktors
  mt: fattur tal-emissjoni
  nl: emissiefactor
  pl: wskaźnik emisji
  pt: fator de emissão
  ro: factor de emisie
  sk: emisný faktor
  sl: emisijski faktor
  sv: emissionsfaktor
  see: carbon intensity, emission

carbon capture:
  bg: улавяне на въглерод, съхранение на CO2
  cs: zachycování uhlíku, ukládání CO2, CCS
  da: CO2-fangst, CO2-lagring, CCS
  de: CO2-Abscheidung, CO2-Speicherung, CCS
  el: δέσμευση άνθρακα, αποθήκευση CO2, CCS
  en: carbon capture, carbon storage, CCS
  es: captura de carbono, almacenamiento de CO2, ?CAC, captura de CO2
  et: süsiniku püüdmine, CCS, süsiniku püüdmise
  fi: hiilidioksidin talteenotto, CCS
  fr: captage du carbone, stockage du CO2, captage de CO2, CCS
  ga: gabháil carbóin, stóráil carbóin
  hr: hvatanje ugljika, skladištenje ugljika, CCS
  hu: szén-dioxid-leválasztás, szén-dioxid-tárolás, CCS
  it: cattura della CO2, stoccaggio della CO2, CCS, cattura del carbonio
  lt: anglies dioksido surinkimas, anglies dioksido saugojimas, CCS
  lv: oglekļa uztveršana, CO2 uzglabāšana, CCS
  mt: qbid tal-karbonju, ħżin tal-karbonju
  nl: CO2-afvang, koolstofopslag, CCS, CO2-opslag
  pl: wychwytywanie dwutlenku węgla, składowanie CO2, CCS
  pt: captura de carbono, armazenamento de CO2, captura de CO2
  ro: captarea carbonului, stocarea CO2, CCS
  sk: zachytávanie uhlíka, ukladanie CO2, CCS
  sl: zajemanje ogljika, shranjevanje CO2, CCS
  sv: koldioxidinfångning, koldioxidlagring, CCS, koldioxidinlagring
  see: greenhouse gas, climate neutrality, carbon sink, carbon offset
  see en: carbon removal
  see et: süsiniku sidumine, süsiniku sidumise

energy transition:
  bg: енергиен преход
  cs: energetická transformace, přechod na čistou energii
  da: energiomstilling
  de: Energiewende
  el: ενεργειακή μετάβαση
  en: energy transition
  es: transición energética
  et: energiapööre
  fi: energiamurros, energiamurroksen
  fr: transition énergétique, sortie du fossile
  ga: trasdul fuinnimh, aistriú fuinnimh
  hr: energetska tranzicija
  hu: energetikai átállás, energiaátmenet, energiaátmenetek
  it: transizione energetica
  lt: energetikos pertvarka
  lv: enerģētikas pārkārtošana
  mt: tranżizzjoni tal-enerġija
  nl: energietransitie
  pl: transformacja energetyczna
  pt: transição energética
  ro: tranziție energetică
  sk: energetická transformácia
  sl: energetski prehod
  sv: energiomställning
  see: renewable energy, climate neutrality, green transition, European Green Deal, energy policy
  see de: Wärmewende

green transition:
  bg: зелен преход
  cs: zelená transformace
  da: grøn omstilling
  de: ökologischer Wandel
  el: πράσινη μετάβαση
  en: green transition
  es: transición ecológica
  et: rohepööre
  fi: vihreä siirtymä
  fr: transition écologique
  ga: aistriú glas
  hr: zelena tranzicija
  hu: zöld átállás
  it: transizione ecologica
  lt: žalioji pertvarka
  lv: zaļā pārkārtošanās
  mt: tranżizzjoni ekoloġika
  nl: groene transitie
  pl: zielona transformacja
  pt: transição ecológica
  ro: tranziție verde
  sk: zelená transformácia
  sl: zeleni prehod
  sv: grön omställning
  see: energy transition, European Green Deal, sustainability

energy community:
  bg: енергийна общност, енергийна кооперация
  cs: energetické společenství, komunitní energetika
  da: energifællesskab
  de: Energiegemeinschaft, Bürgerenergie
  el: ενεργειακή κοινότητα, ενεργειακός συνεταιρισμός
  en: energy community, energy cooperative, community energy
  es: comunidad energética
  et: energiaühistu, energiakogukond, energiakogukonna
  fi: energiayhteisö
  fr: communauté d'énergie
  ga: pobal fuinnimh
  hr: energetska zajednica, energetska zadruga
  hu: energiaközösség
  it: comunità energetica, ?CER
  lt: energetikos bendrija, energijos bendruomenė, energetinės bendrijos
  lv: energokopiena, enerģijas kopiena
  mt: komunità tal-enerġija
  nl: energiegemeenschap, energiecoöperatie, energiecoöperaties, buurtstroom
  pl: społeczność energetyczna, spółdzielnia energetyczna, klaster energii
  pt: comunidade de energia
  ro: comunitate de energie, cooperativă energetică
  sk: energetické spoločenstvo
  sl: energetska skupnost, samooskrbna skupnost, energetska zadruga
  sv: energigemenskap
  see: solar power, renewable energy, self-consumption, energy sharing
  see da: solcellelaug, vindmøllelaug
  see de: Mieterstrom
  see sv: solcellsförening

energy sharing:
  bg: споделяне на енергия
  cs: sdílení elektřiny
  da: energideling
  de: Energy Sharing
  el: κοινή χρήση ενέργειας
  en: energy sharing
  es: autoconsumo colectivo
  et: energia jagamine
  fi: energian jakaminen
  fr: autoconsommation collective
  ga: comhroinnt fuinnimh
  hr: dijeljenje energije
  hu: energiamegosztás
  it: autoconsumo collettivo
  lt: dalijimasis energija
  lv: enerģijas kopīgošana
  mt: kondiviżjoni tal-enerġija
  nl: energiedelen
  pl: dzielenie się energią
  pt: autoconsumo coletivo
  ro: partajarea energiei
  sk: zdieľanie elektriny
  sl: souporaba energije
  sv: energidelning
  see: energy community, self-consumption

self-consumption:
  bg: собствено потребление
  cs: samovýroba elektřiny
  da: egetforbrug af solstrøm, egenproduktion af strøm
  de: Eigenverbrauch, Eigenstrom
  el: αυτοκατανάλωση, αυτοπαραγωγή
  en: self-consumption
  es: autoconsumo, placas solares autoconsumo
  et: omatarbimine, omatarbimise
  fi: oma sähköntuotanto
  fr: autoconsommation, autoproduction
  ga: féintomhaltas, féintomhaltais
  hr: vlastita potrošnja, samoopskrba
  hu: saját fogyasztás
  it: autoconsumo, autoproduzione
  lt: savos gamybos vartojimas
  lv: pašpatēriņš
  mt: konsum proprju
  nl: zelfverbruik, eigen stroom
  pl: autokonsumpcja
  pt: autoconsumo
  ro: autoconsum
  sk: samospotreba
  sl: samooskrba z elektriko, lastna raba, samooskrba
  sv: egenanvändning, egenproducerad el
  see: solar power, prosumer, feed-in tariff, balcony solar, energy community, smart meter, net metering, grid feed-in
  see da: sælge overskudsstrøm
  see el: net billing
  see en: sell electricity, sell solar power
  see es: excedentes solares, compensación de excedentes, vender excedentes
  see fi: pientuotanto, ylijäämäsähkö, pientuotannon
  see fr: vendre son électricité, revente d'électricité
  see hu: háztartási méretű kiserőmű, HMKE
  see it: vendere energia, ritiro dedicato
  see lv: mikroģenerācija
  see pl: net-billing
  see pt: UPAC, venda à rede, vender energia, venda de excedente, painéis para autoconsumo
  see ro: vânzare energie în rețea
  see sk: lokálny zdroj
  see sv: sälja överskottsel

prosumer:
  bg: просюмър
  cs: prosumer
  da: prosument
  de: Prosumer
  el: αυτοπαραγωγός
  en: prosumer
  es: prosumidor
  et: väiketootja, mikrotootja
  fi: pientuottaja
  fr: prosommateur
  ga: táirgeoir-thomhaltóir
  hr: kupac s vlastitom proizvodnjom
  hu: termelő-fogyasztó
  it: prosumer
  lt: gaminantis vartotojas, prosumeris
  lv: ražotājlietotājs
  mt: prosumatur
  nl: prosument
  pl: prosument
  pt: prossumidor
  ro: prosumator
  sk: prosumer
  sl: proizvajalec-odjemalec
  sv: mikroproducent
  see: self-consumption, solar power, grid feed-in, net metering, balcony solar, feed-in tariff

net metering:
  bg: нетно отчитане
  cs: net metering
  da: nettoafregning
  de: Net Metering
  el: net metering, ενεργειακός συμψηφισμός
  en: net metering
  es: balance neto
  et: netomõõtmine
  fi: nettolaskutus, nettolaskutuksen
  fr: facturation nette
  ga: glanmhéadrú
  hr: neto mjerenje
  hu: szaldó
  it: scambio sul posto
  lt: dvipusė apskaita
  lv: neto uzskaite, neto norēķini
  mt: net metering
  nl: salderen
  pl: net metering
  pt: net metering
  ro: contorizare netă
  sk: net metering
  sl: neto meritve, net metering
  sv: nettodebitering
  see: self-consumption, feed-in tariff, grid feed-in, prosumer, balcony solar

energy poverty:
  bg: енергийна бедност
  cs: energetická chudoba
  da: energifattigdom
  de: Energiearmut
  el: ενεργειακή φτώχεια
  en: energy poverty, fuel poverty
  es: pobreza energética
  et: energiavaesus
  fi: energiaköyhyys, energiaköyhyyden
  fr: précarité énergétique
  ga: bochtaineacht fuinnimh
  hr: energetsko siromaštvo
  hu: energiaszegénység
  it: povertà energetica
  lt: energijos nepriteklius, energetinis skurdas
  lv: enerģētiskā nabadzība
  mt: faqar enerġetiku
  nl: energiearmoede
  pl: ubóstwo energetyczne
  pt: pobreza energética
  ro: sărăcie energetică
  sk: energetická chudoba
  sl: energetska revščina
  sv: energifattigdom
  see: poverty, energy price, social tariff, heating allowance, prepayment meter
  broader: poverty
  see de: Stromsperre
  see en: help with bills, energy bill support
  see es: bono social eléctrico, ayuda para luz
  see fr: chèque énergie, aide facture énergie, aide énergie
  see it: bonus energia, bonus bollette, bonus sociale
  see pt: tarifa social de energia, apoio à luz, vale eficiência
  see ro: consumator vulnerabil, ajutor pentru facturi, ajutor energie

energy balance:
  bg: енергиен баланс
  cs: energetická bilance
  da: energibalance, energiregnskab
  de: Energiebilanz
  el: ενεργειακό ισοζύγιο
  en: energy balance
  es: balance energético
  et: energiabilanss
  fi: energiatase
  fr: bilan énergétique
  ga: cothromaíocht fuinnimh
  hr: energetska bilanca
  hu: energiamérleg
  it: bilancio energetico
  lt: energijos balansas
  lv: energobilance
  mt: bilanċ tal-enerġija
  nl: energiebalans
  pl: bilans energetyczny
  pt: balanço energético
  ro: balanță energetică
  sk: energetická bilancia
  sl: energetska bilanca
  sv: energibalans
  see: energy, energy statistics, energy consumption, primary energy, statistics
  broader: energy statistics

energy statistics:
  bg: енергийна статистика
  cs: energetická statistika
  da: energistatistik
  de: Energiestatistik
  el: ενεργειακές στατιστικές
  en: energy statistics
  es: estadísticas energéticas
  et: energiastatistika
  fi: energiatilasto
  fr: statistiques de l'énergie
  ga: staidreamh fuinnimh
  hr: energetska statistika
  hu: energiastatisztika, energiastatisztikai
  it: statistiche energetiche
  lt: energetikos statistika
  lv: enerģētikas statistika
  mt: statistika tal-enerġija
  nl: energiestatistiek
  pl: statystyka energii
  pt: estatísticas de energia
  ro: statistica energiei
  sk: energetická štatistika
  sl: energetska statistika
  sv: energistatistik
  see: energy balance, statistics, energy data, primary energy
  broader: energy data

energy policy:
  bg: енергийна политика, енергийна стратегия
  cs: energetická politika, energetická koncepce
  da: energipolitik
  de: Energiepolitik, Energiekonzept
  el: ενεργειακή πολιτική, εθνικό ενεργειακό σχέδιο
  en: energy policy, energy strategy
  es: política energética
  et: energiapoliitika, energiamajanduse arengukava
  fi: energiapolitiikka, energiastrategia
  fr: politique énergétique
  ga: beartas fuinnimh
  hr: energetska politika, energetska strategija
  hu: energiapolitika, energiastratégia, energiapolitikai, energiastratégiák
  it: politica energetica, piano energetico
  lt: energetikos politika, energetikos strategija
  lv: enerģētikas politika, enerģētikas stratēģija
  mt: politika tal-enerġija
  nl: energiebeleid
  pl: polityka energetyczna, strategia energetyczna
  pt: política energética
  ro: politică energetică, strategie energetică
  sk: energetická politika, energetická koncepcia
  sl: energetska politika, energetski koncept
  sv: energipolitik, energistrategi, energiplan
  see: energy transition, legislation, energy security
  see da: energiaftale
  see de: Energierecht
  see el: ΕΣΕΚ
  see en: energy regulation
  see es: PNIEC
  see fr: programmation pluriannuelle de l'énergie
  see it: PNIEC
  see nl: klimaatakkoord
  see pt: PNEC
  see ro: ANRE
  see sl: NEPN

energy subsidy:
  bg: субсидии за енергийна ефективност, помощи за енергия
  cs: energetické dotace
  da: energitilskud
  de: Energieförderung
  el: επιδότηση ενέργειας
  en: energy subsidy, energy grant
  es: ayudas a la eficiencia energética
  et: energiatoetus, energiatoetused
  fi: energiatuki, energia-avustus, energiatuen, energia-avustuksen
  fr: aides à la rénovation énergétique, prime énergie
  ga: deontas fuinnimh, deontais fuinnimh
  hr: poticaji za energetsku obnovu, sufinanciranje energetske obnove
  hu: energetikai támogatás
  it: incentivi energetici
  lt: energijos subsidijos
  lv: atbalsts energoefektivitātei
  mt: skema tal-enerġija, għotjiet tal-enerġija
  nl: energiesubsidie
  pl: dotacje energetyczne
  pt: apoios à eficiência energética, incentivos energéticos
  ro: subvenții pentru energie
  sk: energetické dotácie
  sl: subvencije za energetsko prenovo
  sv: energibidrag
  see: subsidy, solar subsidy, renovation grant, energy efficiency, solar power, heating grant, heating allowance, white certificates
  see bg: безплатно саниране
  see cs: Nová zelená úsporám, NZÚ
  see da: bygningspuljen, varmepumpepuljen
  see de: KfW-Förderung, BAFA
  see el: Εξοικονομώ, επιδότηση ρεύματος, Εξοικονομώ κατ' οίκον
  see en: insulation grant
  see es: plan renove
  see et: KredEx toetus, elektritoetus, elektritoetused
  see fi: öljylämmityksen tuki, sähkötuki
  see fr: MaPrimeRénov', aide isolation
  see ga: deontais SEAI
  see hr: FZOEU
  see hu: otthonfelújítás
  see it: ecobonus, conto termico, superbonus, bonus casa
  see lt: APVA, parama šildymui
  see lv: ALTUM atbalsts
  see nl: ISDE, SDE++, isolatiesubsidie, premie isolatie
  see pl: Czyste Powietrze, Mój Prąd
  see pt: Fundo Ambiental
  see ro: Casa Verde, Casa Verde Fotovoltaice, voucher energie, AFM
  see sk: Zelená domácnostiam
  see sl: Eko sklad, subvencija za elektrarno, subvencija za fasado
  see sv: grön teknik avdrag, elstöd
  broader: subsidy

heating grant:
  bg: субсидия за смяна на отоплението
  cs: kotlíkové dotace
  da: tilskud til varmepumpe
  de: Heizungsförderung
  el: επιδότηση αντικατάστασης θέρμανσης
  en: heating grant, heat pump grant
  es: subvención calefacción
  et: küttesüsteemi toetus
  fi: lämpöpumpputuki
  fr: aide chauffage
  ga: deontas téimh
  hr: poticaji za sustave grijanja
  hu: fűtéskorszerűsítési pályázat
  it: bonus caldaia
  lt: parama katilams keisti
  lv: atbalsts apkures maiņai
  mt: għotja għat-tisħin
  nl: subsidie warmtepomp
  pl: dotacja na piec
  pt: apoio ao aquecimento
  ro: subvenție pentru centrală termică
  sk: kotlíkové dotácie
  sl: subvencija za ogrevalni sistem
  sv: bidrag värmepump
  see: energy subsidy, heating, boiler replacement, solar subsidy, heating allowance, renovation grant
  broader: energy subsidy

solar subsidy:
  bg: субсидия за фотоволтаик
  cs: dotace na fotovoltaiku
  da: tilskud til solceller
  de: Solarförderung
  el: επιδότηση φωτοβολταϊκών
  en: solar grant, solar subsidy
  es: subvenciones placas solares, ayudas placas solares
  et: päikesepaneelide toetus
  fi: aurinkosähkön tuki
  fr: aide au photovoltaïque
  ga: deontas painéal gréine
  hr: sufinanciranje solarnih panela, poticaji za solare
  hu: napelem támogatás, napelem pályázat
  it: incentivi fotovoltaico
  lt: parama saulės elektrinėms
  lv: atbalsts saules paneļiem
  mt: għotja għall-pannelli solari, skema tal-pannelli solari
  nl: subsidie zonnepanelen
  pl: dotacje na fotowoltaikę
  pt: apoio painéis solares
  ro: subvenții panouri fotovoltaice
  sk: dotácie na fotovoltiku
  sl: subvencija za sončno elektrarno
  sv: stöd för solceller, solcellsbidrag
  see: energy subsidy, solar power, heating grant, heating allowance, renovation grant
  broader: energy subsidy

energy company:
  bg: енергийна компания
  cs: energetická společnost, energetická firma
  da: energiselskab
  de: Energieversorger, Energieunternehmen, Energiekonzern
  el: εταιρεία ενέργειας, πάροχος ενέργειας, ενεργειακή εταιρεία
  en: energy company, power company
  es: empresa energética, compañía eléctrica, ?eléctricas
  et: energiaettevõte, energiafirma
  fi: energiayhtiö, sähkölaitos, sähkölaitoksen
  fr: entreprise d'énergie, énergéticien
  ga: comhlacht fuinnimh
  hr: energetska tvrtka, elektroprivreda
  hu: energetikai vállalat, energiacég
  it: azienda energetica, società energetica
  lt: energetikos įmonė
  lv: energouzņēmums
  mt: kumpanija tal-enerġija
  nl: energiebedrijf, energiemaatschappij, energiebedrijven
  pl: przedsiębiorstwo energetyczne, zakład energetyczny
  pt: empresa de energia, elétricas
  ro: companie de energie
  sk: energetická spoločnosť, energetický podnik
  sl: energetsko podjetje, elektropodjetje, elektropodjetij
  sv: energibolag, elbolag, elbolaget, energiföretag
  see: energy supplier, public utilities, energy tariff, grid operator, electricity grid, energy services company
  see bg: електроразпределително дружество, ЕВН, ЧЕЗ, Електрохолд, Енерго-Про
  see cs: ČEZ, E.ON
  see da: forsyningsselskab, forsyningsvirksomhed, Ørsted
  see el: ΔΕΗ
  see en: municipal utility
  see es: empresa de servicios públicos, Iberdrola, Endesa
  see et: Eesti Energia
  see fi: Fortum
  see fr: régie d'électricité
  see ga: fóntas, fóntais
  see hr: HEP, elektra
  see hu: közműszolgáltató, MVM
  see it: Enel, gestore energia
  see lt: komunalinių paslaugų įmonė, Ignitis grupė
  see lv: komunālo pakalpojumu uzņēmums
  see mt: Enemalta
  see nl: nutsbedrijven
  see pl: PGE, Tauron
  see pt: empresa de serviços públicos, Galp, Endesa
  see ro: companie de utilități, Enel
  see sk: ZSE, SSE, VSE
  see sl: Gen-I, Petrol, ECE
  see sv: Vattenfall

cross-border electricity:
  bg: трансграничен обмен на електроенергия
  cs: přeshraniční toky
  da: eludveksling
  de: Stromaustausch, Stromhandel mit Ausland
  el: διασυνοριακό εμπόριο ηλεκτρικής ενέργειας
  en: cross-border electricity
  es: intercambio eléctrico internacional
  et: piiriülene elektrikaubandus
  fi: rajat ylittävä sähkökauppa
  fr: échanges transfrontaliers d'électricité
  ga: trádáil leictreachais trasteorann
  hr: prekogranična razmjena električne energije
  hu: határkeresztező áramkereskedelem
  it: scambi transfrontalieri di elettricità
  lt: tarpvalstybinė prekyba elektra
  lv: pārrobežu elektroenerģijas tirdzniecība
  mt: kummerċ transkonfinali tal-elettriku
  nl: stroomuitwisseling
  pl: wymiana międzysystemowa
  pt: trocas transfronteiriças de eletricidade
  ro: schimburi transfrontaliere de energie
  sk: cezhraničná výmena elektriny
  sl: čezmejna izmenjava elektrike
  sv: gränsöverskridande elhandel
  see: electricity market, interconnector, electricity import, electricity export, electricity grid
  see et: ühendusvõimsus, Estlink
  see hu: határkeresztező kapacitás

interconnector:
  bg: междусистемен електропровод
  cs: přeshraniční vedení
  da: udlandsforbindelser
  de: Interkonnektor
  el: διασύνδεση ηλεκτρικής ενέργειας
  en: interconnector
  es: interconexión eléctrica
  et: välisühendus
  fi: rajasiirtoyhteys, rajasiirtoyhteyden
  fr: interconnexion électrique
  ga: idirnascaire leictreachais
  hr: interkonekcijski vod
  hu: határkeresztező vezeték
  it: interconnessione elettrica
  lt: elektros jungtis, tarpsisteminė jungtis, elektros jungčių
  lv: starpsavienojums
  mt: interkonnettur
  nl: interconnector
  pl: połączenie transgraniczne
  pt: interligação elétrica
  ro: interconexiune electrică
  sk: cezhraničné vedenie
  sl: interkonekcijski vod
  sv: utlandsförbindelse el
  see: cross-border electricity, transmission grid, electricity import, electricity export
  broader: power line

electricity import:
  bg: внос на електроенергия
  cs: dovoz elektřiny
  da: elimport
  de: Stromimport
  el: εισαγωγές ρεύματος
  en: electricity import
  es: importación de electricidad
  et: elektri import
  fi: sähkön tuonti
  fr: importation d'électricité
  ga: allmhairiú leictreachais
  hr: uvoz električne energije
  hu: áramimport, áramimportok
  it: importazione di energia elettrica
  lt: elektros importas
  lv: elektrības imports
  mt: importazzjoni tal-elettriku
  nl: stroomimport
  pl: import energii
  pt: importação de eletricidade
  ro: import de energie
  sk: dovoz elektriny
  sl: uvoz elektrike
  sv: elimport
  see: cross-border electricity, imports, electricity export, interconnector
  broader: cross-border electricity

electricity export:
  bg: износ на електроенергия
  cs: vývoz elektřiny
  da: eleksport
  de: Stromexport
  el: εξαγωγές ρεύματος
  en: electricity export
  es: exportación de electricidad
  et: elektri eksport
  fi: sähkön vienti
  fr: exportation d'électricité
  ga: onnmhairiú leictreachais
  hr: izvoz električne energije
  hu: áramexport
  it: esportazione di energia elettrica
  lt: elektros eksportas
  lv: elektrības eksports
  mt: esportazzjoni tal-elettriku
  nl: stroomexport
  pl: eksport energii
  pt: exportação de eletricidade
  ro: export de energie
  sk: vývoz elektriny
  sl: izvoz elektrike
  sv: elexport
  see: cross-border electricity, exports, electricity import, interconnector
  broader: cross-border electricity

energy security:
  bg: енергийна сигурност
  cs: energetická bezpečnost
  da: forsyningssikkerhed
  de: Versorgungssicherheit
  el: ενεργειακή ασφάλεια, ασφάλεια εφοδιασμού
  en: energy security, security of supply
  es: seguridad energética, seguridad de suministro
  et: energiajulgeolek, varustuskindlus
  fi: energiaturvallisuus, toimitusvarmuus, energiaturvallisuuden, toimitusvarmuuden
  fr: sécurité d'approvisionnement énergétique
  ga: slándáil fuinnimh, slándáil soláthair
  hr: energetska sigurnost, sigurnost opskrbe
  hu: energiabiztonság, ellátásbiztonság
  it: sicurezza energetica, sicurezza degli approvvigionamenti
  lt: energetinis saugumas, tiekimo saugumas
  lv: energodrošība, piegādes drošība
  mt: sigurtà enerġetika, sigurtà tal-provvista
  nl: leveringszekerheid, energiezekerheid
  pl: bezpieczeństwo energetyczne, bezpieczeństwo dostaw
  pt: segurança energética, segurança do abastecimento energético
  ro: securitate energetică
  sk: energetická bezpečnosť, bezpečnosť dodávok
  sl: energetska varnost, zanesljivost oskrbe
  sv: energisäkerhet, försörjningstrygghet
  see: energy policy, natural gas, critical infrastructure, energy crisis, energy supply, energy dependence
  see bg: газови запаси
  see cs: zásoby plynu
  see de: Gasspeicherfüllstand

energy crisis:
  bg: енергийна криза
  cs: energetická krize
  da: energikrise
  de: Energiekrise
  el: ενεργειακή κρίση
  en: energy crisis
  es: crisis energética
  et: energiakriis, energiakriisi
  fi: energiakriisi
  fr: crise énergétique
  ga: géarchéim fuinnimh
  hr: energetska kriza
  hu: energiaválság
  it: crisi energetica
  lt: energetikos krizė
  lv: enerģētikas krīze
  mt: kriżi tal-enerġija
  nl: energiecrisis
  pl: kryzys energetyczny
  pt: crise energética
  ro: criză energetică
  sk: energetická kríza
  sl: energetska kriza
  sv: energikris
  see: energy security, energy price

energy data:
  bg: енергийни данни
  cs: energetická data
  da: energidata
  de: Energiedaten, Smart-Meter-Daten
  el: ενεργειακά δεδομένα
  en: energy data
  es: datos energéticos
  et: energiaandmed
  fi: energiadata, energiatiedot
  fr: données énergétiques, données de consommation d'énergie
  ga: sonraí fuinnimh
  hr: energetski podaci, podaci o potrošnji energije
  hu: energiaadatok
  it: dati energetici, dati di consumo energetico
  lt: energetikos duomenys, energijos vartojimo duomenys
  lv: enerģētikas dati
  mt: data dwar l-enerġija
  nl: energiedata
  pl: dane energetyczne, dane o zużyciu energii
  pt: dados energéticos, dados de consumo de energia
  ro: date energetice
  sk: energetické dáta
  sl: energetski podatki
  sv: energidata
  see: energy, smart meter, energy consumption, data space, electricity consumption, energy data space
  see bg: данни за потреблението
  see cs: datové centrum elektroenergetiky
  see da: forbrugsdata
  see el: δεδομένα μετρήσεων
  see en: energy data hub, consumption data
  see es: Datadis
  see et: Estfeed, tarbimisandmed
  see fi: Datahub
  see hu: fogyasztási adatok
  see lv: patēriņa dati
  see pl: CSIRE
  see ro: date de consum
  see sk: energetické dátové centrum
  see sl: podatki o porabi
  see sv: mätvärden, förbrukningsdata

energy data space:
  bg: пространство за енергийни данни
  cs: energetický datový prostor
  da: energidataområde
  de: Energiedatenraum
  el: χώρος ενεργειακών δεδομένων
  en: energy data space
  es: espacio de datos de energía
  et: energia andmeruum
  fi: energiadata-avaruus
  fr: espace de données énergétiques
  ga: spás sonraí fuinnimh
  hr: energetski podatkovni prostor
  hu: energiaügyi adattér
  it: spazio dei dati energetici
  lt: energetikos duomenų erdvė
  lv: enerģētikas datu telpa
  mt: spazju tad-data tal-enerġija
  nl: energiedataruimte
  pl: przestrzeń danych energetycznych
  pt: espaço de dados de energia
  ro: spațiu de date energetice
  sk: energetický dátový priestor
  sl: energetski podatkovni prostor
  sv: dataområde för energi
  see: energy data, data space
  broader: data space

offshore wind:
  bg: офшорна вятърна енергия, вятърен парк в морето
  cs: větrné elektrárny na moři
  da: havvind, havvindmøller, havvindmøllepark
  de: Offshore-Windpark, Offshore-Wind, Windkraft auf See
  el: υπεράκτια αιολικά, θαλάσσια αιολικά πάρκα
  en: offshore wind, offshore wind farm
  es: eólica marina, parque eólico marino, eólica offshore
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
  broader: wind power
  see es: eólica flotante

ocean energy:
  bg: морска енергия
  cs: energie moře
  da: havenergi
  de: Meeresenergie
  el: θαλάσσια ενέργεια
  en: ocean energy
  es: energía marina
  et: mereenergia
  fi: merienergia
  fr: énergies marines
  ga: fuinneamh aigéin
  hr: energija mora
  hu: tengeri energia
  it: energia marina
  lt: vandenyno energija
  lv: okeāna enerģija
  mt: enerġija tal-oċeani
  nl: energie uit water
  pl: energia oceaniczna
  pt: energia dos oceanos
  ro: energia oceanelor
  sk: energia oceánov
  sl: energija morja
  sv: havsenergi
  see: renewable energy, sea level, tidal energy, wave energy
  broader: renewable energy

tidal energy:
  bg: приливна енергия
  cs: přílivová energie, přílivová elektrárna, přílivových elektráren
  da: tidevandsenergi
  de: Gezeitenenergie, Gezeitenkraftwerk
  el: παλιρροϊκή ενέργεια
  en: tidal energy
  es: energía mareomotriz
  et: loodeteenergia
  fi: vuorovesienergia
  fr: énergie marémotrice
  ga: fuinneamh taoide
  hr: energija plime
  hu: árapály-energia, árapály-erőmű, árapály-erőművek
  it: energia mareomotrice
  lt: potvynių energija
  lv: paisuma enerģija
  mt: enerġija mill-marea
  nl: getijdenenergie
  pl: energia pływów
  pt: energia das marés
  ro: energia mareelor
  sk: prílivová energia
  sl: energija plimovanja
  sv: tidvattenkraft
  see: ocean energy, tide, wave energy
  broader: ocean energy

wave energy:
  bg: енергия от вълни
  cs: energie vln
  da: bølgeenergi
  de: Wellenenergie
  el: κυματική ενέργεια
  en: wave energy
  es: energía undimotriz
  et: laineenergia
  fi: aaltoenergia
  fr: énergie des vagues
  ga: fuinneamh tonnta
  hr: energija valova
  hu: hullámenergia, hullámenergiák
  it: energia dal moto ondoso
  lt: bangų energija
  lv: viļņu enerģija
  mt: enerġija tal-mewġ
  nl: golfenergie
  pl: energia fal
  pt: energia das ondas
  ro: energia valurilor
  sk: energia vĺn
  sl: energija valov
  sv: vågkraft
  see: ocean energy, sea wave, tidal energy
  broader: ocean energy

biofuel:
  bg: биогорива
  cs: biopaliva
  da: biobrændstof
  de: Biokraftstoff
  el: βιοκαύσιμα
  en: biofuel
  es: biocombustible, biocarburante
  et: biokütus, biokütused
  fi: biopolttoaine
  fr: biocarburant
  ga: bithbhreosla
  hr: biogoriva
  hu: bioüzemanyag
  it: biocarburante, biocombustibile
  lt: biodegalai
  lv: biodegviela
  mt: bijofjuwil
  nl: biobrandstof
  pl: biopaliwo
  pt: biocombustível, biocombustíveis, biocarburante
  ro: biocombustibil
  sk: biopalivo
  sl: biogorivo
  sv: biodrivmedel
  see: bioenergy, petrol station, biodiesel, bioethanol, synthetic fuel
  broader: bioenergy

biodiesel:
  bg: биодизел
  cs: bionafta
  da: biodiesel
  de: Biodiesel
  el: βιοντίζελ
  en: biodiesel
  es: biodiésel
  et: biodiisel
  fi: biodiesel
  fr: biodiesel
  ga: bithdhíosal
  hr: biodizel
  hu: biodízel
  it: biodiesel
  lt: biodyzelinas
  lv: biodīzeļdegviela
  mt: bijodiżil
  nl: biodiesel
  pl: biodiesel
  pt: biodiesel
  ro: biomotorină, biodiesel
  sk: bionafta
  sl: biodizel
  sv: biodiesel
  see: biofuel, diesel, bioethanol, synthetic fuel
  broader: biofuel

bioethanol:
  bg: биоетанол
  cs: bioetanol
  da: bioethanol
  de: Bioethanol
  el: βιοαιθανόλη
  en: bioethanol
  es: bioetanol
  et: bioetanool
  fi: bioetanoli
  fr: bioéthanol, éthanol, E85
  ga: bitheatánól
  hr: bioetanol
  hu: bioetanol
  it: bioetanolo
  lt: bioetanolis
  lv: bioetanols
  mt: bijoetanol
  nl: bio-ethanol
  pl: bioetanol
  pt: bioetanol
  ro: bioetanol
  sk: bioetanol
  sl: bioetanol
  sv: bioetanol
  see: biofuel, biodiesel, synthetic fuel
  broader: biofuel

synthetic fuel:
  bg: синтетични горива
  cs: syntetická paliva
  da: syntetisk brændstof
  de: E-Fuels, synthetische Kraftstoffe
  el: συνθετικά καύσιμα
  en: e-fuels, synthetic fuel
  es: combustibles sintéticos
  et: sünteetiline kütus
  fi: sähköpolttoaine
  fr: carburants de synthèse
  ga: breosla sintéiseach
  hr: sintetička goriva
  hu: szintetikus üzemanyag
  it: carburanti sintetici
  lt: sintetiniai degalai
  lv: sintētiskā degviela
  mt: fjuwil sintetiku
  nl: synthetische brandstof
  pl: paliwa syntetyczne
  pt: combustíveis sintéticos
  ro: combustibili sintetici
  sk: syntetické palivá
  sl: sintetična goriva
  sv: elektrobränsle
  see: biofuel, alternative fuel, biodiesel, bioethanol
  broader: alternative fuel

firewood:
  bg: дърва за огрев
  cs: palivové dřevo, palivové dříví, dřevo na topení
  da: brænde, kævler, pejsebrænde
  de: Brennholz, Kaminholz, Holz zum Heizen
  el: καυσόξυλα, ξύλα για τζάκι
  en: firewood, wood fuel, logs for fire, fire wood
  es: leña, comprar leña
  et: küttepuud, halupuud
  fi: polttopuu, klapi, klapin
  fr: bois de chauffage, bûches
  ga: connadh, brosna, adhmad tine
  hr: ogrjevno drvo, drva za ogrjev
  hu: tűzifa, hasított fa, tűzifavásárlás
  it: legna da ardere, legna per stufa, legna
  lt: malkos
  lv: malka
  mt: ħatab għan-nar
  nl: brandhout, haardhout, kachelhout, stookhout
  pl: drewno opałowe, drewno kominkowe, drewno na opał
  pt: lenha, comprar lenha
  ro: lemne de foc
  sk: palivové drevo, drevo na kúrenie
  sl: drva za kurjavo, drva
  sv: brännved, ?ved, köpa ved
  see: bioenergy, wood chips, wood pellets, wood stove, heating, forest
  see bg: брикети
  see cs: brikety
  see de: Holzheizung
  see et: puubrikett
  see fr: bois énergie
  see hr: briketi
  see hu: tüzelő
  see lt: briketai
  see pl: opał
  see ro: brichete
  see sk: brikety
  see sl: briketi
  see sv: vedklyv

wood chips:
  bg: дървесен чипс
  cs: dřevní štěpka
  da: træflis, brændeflis
  de: Hackschnitzel
  el: θρύμματα ξύλου
  en: wood chips
  es: astillas de madera
  et: hakkpuit, hakkpuidu
  fi: hake, hakkeen
  fr: plaquettes forestières
  ga: sliseanna adhmaid
  hr: drvna sječka
  hu: faapríték
  it: cippato
  lt: medienos skiedra
  lv: šķelda
  mt: laqx tal-injam
  nl: houtsnippers
  pl: zrębka
  pt: estilha
  ro: tocătură de lemn
  sk: drevná štiepka, drevných štiepok
  sl: lesni sekanci
  sv: flis
  see: firewood, biomass, wood pellets
  broader: biomass

degree days:
  bg: денградуси
  cs: denostupně
  da: graddage
  de: Gradtagszahl, Heizgradtage
  el: βαθμοημέρες
  en: degree days, heating degree days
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
  bg: UPS
  cs: záložní zdroj, UPS
  da: UPS
  de: USV, unterbrechungsfreie Stromversorgung
  el: αδιάλειπτη παροχή ισχύος, UPS
  en: uninterruptible power supply, UPS
  es: sistema de alimentación ininterrumpida, SAI, UPS
  et: katkematu toide, UPS
  fi: UPS, häiriötön sähkönsyöttö
  fr: onduleur, alimentation sans interruption
  ga: soláthar cumhachta dobhriste
  hr: besprekidno napajanje, UPS
  hu: szünetmentes tápegység, UPS, szünetmentes
  it: gruppo di continuità, UPS
  lt: nepertraukiamo maitinimo šaltinis, UPS
  lv: nepārtrauktās barošanas avots, UPS
  mt: provvista tal-enerġija mingħajr interruzzjoni, UPS
  nl: UPS
  pl: UPS
  pt: fonte de alimentação ininterrupta, UPS, nobreak
  ro: sursă neîntreruptibilă, UPS
  sk: záložný zdroj, UPS
  sl: neprekinjeno napajanje, UPS
  sv: avbrottsfri kraft, UPS
  see: backup power, power outage, battery, data centre, power generator
  broader: backup power

power generator:
  bg: генератор за ток, генератор, агрегат
  cs: elektrocentrála, dieselagregát, agregát, agregátu
  da: nødgenerator, generator, dieselgenerator
  de: Notstromaggregat, Stromgenerator, Generator
  el: ηλεκτρογεννήτρια, γεννήτρια, γεννήτριες
  en: emergency generator, backup generator, diesel generator
  es: grupo electrógeno, ?generador, ?generadores
  et: elektrigeneraator, generaator
  fi: aggregaatti, generaattori, varavoimakone
  fr: groupe électrogène, ?générateur
  ga: gineadóir, gineadóirí, gineadóra
  hr: agregat, generator struje
  hu: áramfejlesztő, aggregátor, generátor
  it: gruppo elettrogeno, ?generatore, generatore di corrente
  lt: elektros generatorius, generatorius
  lv: elektroģenerators, ģenerators
  mt: ġeneratur, generators, generator
  nl: noodaggregaat, ?aggregaat, generator
  pl: agregat prądotwórczy, ?agregat
  pt: grupo gerador, gerador
  ro: generator electric, ?generator, generator de curent
  sk: elektrocentrála, generátor prúdu, agregát
  sl: agregat, generator, diesel agregat
  sv: reservelverk, elverk för reservkraft, generator, dieselaggregat
  see: uninterruptible power supply, backup power
  broader: backup power

backup power:
  bg: аварийно захранване
  cs: záložní napájení
  da: nødstrøm, nødstrømsanlæg
  de: Notstrom, Notstromversorgung
  el: εφεδρική τροφοδοσία
  en: backup power, emergency power
  es: alimentación de emergencia
  et: varutoide
  fi: varavoima, varavirta
  fr: alimentation de secours
  ga: cumhacht chúltaca
  hr: pričuvno napajanje
  hu: tartalék áramforrás
  it: alimentazione di emergenza
  lt: atsarginis maitinimas
  lv: rezerves barošana
  mt: enerġija ta' riżerva
  nl: noodstroomvoorziening, noodstroom
  pl: zasilanie awaryjne
  pt: energia de emergência
  ro: alimentare de rezervă
  sk: záložné napájanie
  sl: rezervno napajanje
  sv: reservkraft
  see: uninterruptible power supply, power generator, power outage

energy research:
  bg: енергийни изследвания
  cs: energetický výzkum
  da: energiforskning
  de: Energieforschung
  el: ενεργειακή έρευνα
  en: energy research
  es: investigación energética
  et: energiauuringud
  fi: energiatutkimus, energiatutkimuksen
  fr: recherche énergétique
  ga: taighde fuinnimh
  hr: energetska istraživanja
  hu: energetikai kutatás
  it: ricerca energetica
  lt: energetikos tyrimai
  lv: enerģētikas pētījumi
  mt: riċerka dwar l-enerġija
  nl: energieonderzoek
  pl: badania energetyczne
  pt: investigação em energia
  ro: cercetare energetică
  sk: energetický výskum
  sl: energetske raziskave
  sv: energiforskning
  see: energy, research, nuclear fusion
  see de: Energietechnik
  see en: energy technology
  broader: research

nuclear fusion:
  bg: термоядрен синтез
  cs: jaderná fúze
  da: fusionsenergi
  de: Kernfusion
  el: πυρηνική σύντηξη
  en: nuclear fusion
  es: fusión nuclear
  et: tuumasüntees
  fi: fuusioenergia, ydinfuusio
  fr: fusion nucléaire
  ga: comhleá núicléach
  hr: nuklearna fuzija
  hu: magfúzió
  it: fusione nucleare
  lt: branduolių sintezė
  lv: kodolsintēze
  mt: fużjoni nukleari
  nl: kernfusie
  pl: fuzja jądrowa
  pt: fusão nuclear
  ro: fuziune nucleară
  sk: jadrová fúzia
  sl: jedrska fuzija
  sv: fusionsenergi
  see: energy research, nuclear energy

energy model:
  bg: енергиен модел
  cs: energetický model
  da: energimodel, energisystemmodel
  de: Energiesystemmodell, Energiesystemanalyse
  el: ενεργειακό μοντέλο
  en: energy model, energy system modelling
  es: modelo energético, simulación energética
  et: energiamudel, energiamudeli
  fi: energiajärjestelmämalli
  fr: modèle énergétique, simulation énergétique
  ga: samhail fuinnimh
  hr: energetski model
  hu: energiamodell, energiarendszer-modellezés
  it: modello energetico
  lt: energetikos modelis
  lv: enerģētikas modelis
  mt: mudell tal-enerġija
  nl: energiemodel
  pl: model energetyczny
  pt: modelo energético
  ro: model energetic
  sk: energetický model
  sl: energetski model
  sv: energisystemmodell
  see: energy forecast, climate model, energy scenario

energy scenario:
  bg: енергийни сценарии
  cs: energetické scénáře
  da: energiscenarie
  de: Energieszenario
  el: ενεργειακά σενάρια
  en: energy scenario
  es: escenario energético
  et: energiastsenaarium
  fi: energiaskenaario
  fr: scénario énergétique
  ga: cás fuinnimh
  hr: energetski scenarij
  hu: energetikai forgatókönyv
  it: scenario energetico
  lt: energetikos scenarijai
  lv: enerģētikas scenārijs
  mt: xenarju tal-enerġija
  nl: energiescenario
  pl: scenariusz energetyczny
  pt: cenário energético
  ro: scenariu energetic
  sk: energetický scenár
  sl: energetski scenarij
  sv: energiscenario
  see: energy model, energy forecast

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
  fr: conseil en énergie, espace conseil énergie
  ga: comhairle fuinnimh
  hr: energetsko savjetovanje
  hu: energetikai tanácsadás
  it: consulenza energetica, sportello energia, esperto energetico
  lt: energetikos konsultacijos, energijos taupymo konsultacijos
  lv: energokonsultants, konsultācijas energoefektivitātē
  mt: pariri dwar l-enerġija
  nl: energieadvies, energiecoach, energieloket, energieadviseur
  pl: doradztwo energetyczne, doradca energetyczny
  pt: aconselhamento energético, balcão da energia
  ro: consultanță energetică
  sk: energetické poradenstvo
  sl: energetsko svetovanje
  sv: energirådgivning, energi- och klimatrådgivning, energirådgivare, spartips el
  see: energy efficiency, insulation
  see fr: conseiller France Rénov'
  see hu: energetikus
  see nl: bespaartips
  see sl: ENSVET
  broader: consulting

electrical installation:
  bg: електрическа инсталация, ел инсталация
  cs: elektroinstalace, elektrické instalace, elektřina v domě
  da: elinstallation, elarbejde
  de: Elektroinstallation
  el: ηλεκτρική εγκατάσταση, ηλεκτρολογικές εγκαταστάσεις
  en: electrical installation, wiring
  es: instalación eléctrica, instalaciones eléctricas
  et: elektripaigaldis, elektritööd, elektripaigaldised
  fi: sähköasennus, sähkötyöt, sähköasennuksen
  fr: installation électrique
  ga: suiteáil leictreach, sreangú tí
  hr: električna instalacija, elektrika u kući
  hu: villanyszerelés
  it: impianto elettrico
  lt: elektros instaliacija, elektriko paslaugos, elektros darbai, elektros instaliavimas
  lv: elektroinstalācija, elektromontāža, elektriķa pakalpojumi, elektrodarbi
  mt: installazzjoni elettrika, wiring, xogħol tal-elettriku
  nl: elektrische installatie
  pl: instalacja elektryczna
  pt: instalação elétrica, instalações elétricas
  ro: instalație electrică, instalații electrice
  sk: elektroinštalácia, elektroinštalácií
  sl: električna napeljava, elektroinštalacije, elektrika v hiši
  sv: elinstallation, eljobb
  see: electricity, electrician, power socket, service connection, craftsman, grid connection, electrical cabinet
  see cs: revize elektro
  see da: eltavle
  see en: fuse box
  see es: boletín eléctrico
  see et: elektriprojekt, elektriprojekti
  see fr: Consuel, tableau électrique, mise aux normes
  see hu: áram bekötése
  see nl: meterkast
  see pt: quadro elétrico
  see ro: tablou electric, siguranțe electrice

inverter:
  bg: инвертор
  cs: střídač, měnič napětí, měnič
  da: inverter, vekselretter
  de: Wechselrichter
  el: αντιστροφέας, μετατροπέας ισχύος, inverter, ινβέρτερ
  en: inverter
  es: inversor solar, inversor fotovoltaico
  et: inverter, vaheldi
  fi: invertteri, vaihtosuuntaaja
  fr: onduleur solaire, onduleur photovoltaïque
  ga: inbhéartóir, inbhéartóirí, inbhéartóra
  hr: izmjenjivač, inverter
  hu: inverter
  it: inverter fotovoltaico, inverter
  lt: inverteris, inverteriai, keitiklis
  lv: invertors
  mt: inverter
  nl: omvormer
  pl: falownik, inwerter
  pt: inversor solar, ?inversor
  ro: invertor solar, invertor, invertoare, invertor fotovoltaic
  sk: striedač, menič napätia, menič
  sl: razsmernik, inverter
  sv: växelriktare, solcellsväxelriktare
  see: solar power, electronics, solar panel
  see en: power electronics
  see fr: micro-onduleur

microgrid:
  bg: микромрежа
  cs: mikrosíť
  da: mikronet
  de: Microgrid
  el: μικροδίκτυο
  en: microgrid
  es: microrred
  et: mikrovõrk, mikrovõrgu
  fi: mikroverkko
  fr: micro-réseau
  ga: micreangach
  hr: mikromreža
  hu: mikrohálózat, mikrohálózatok
  it: microrete
  lt: mikrotinklas
  lv: mikrotīkls
  mt: mikrogrilja
  nl: microgrid
  pl: mikrosieć
  pt: microrrede
  ro: microrețea
  sk: mikrosieť
  sl: mikroomrežje
  sv: mikronät
  see: smart grid, energy storage, off-grid power
  see de: Arealnetz
  broader: electricity grid

off-grid power:
  bg: автономно захранване
  cs: ostrovní systém
  da: ødrift
  de: Inselnetz, Inselanlage
  el: αυτόνομο σύστημα ηλεκτροδότησης
  en: off-grid power, island grid
  es: sistema aislado
  et: võrguväline elektrisüsteem
  fi: saarekekäyttö
  fr: site isolé, réseau autonome
  ga: cumhacht lasmuigh den eangach
  hr: otočni sustav napajanja
  hu: szigetüzem, szigetüzemek
  it: impianto a isola
  lt: autonominė elektros sistema
  lv: autonoma elektroapgāde
  mt: off-grid
  nl: off-grid, eilandnet
  pl: instalacja off-grid
  pt: sistema off-grid
  ro: sistem off-grid
  sk: ostrovný systém
  sl: otočni sistem
  sv: ödrift, off-grid
  see: microgrid

energy performance contracting:
  bg: енергоспестяващи договори
  cs: energetické služby se zárukou, EPC projekt
  da: kontrakt om energimæssig ydeevne
  de: Energie-Contracting, Einsparcontracting
  el: συμβάσεις ενεργειακής απόδοσης
  en: energy performance contracting
  es: contrato de rendimiento energético
  et: energiatõhususe leping
  fi: ESCO-hanke
  fr: contrat de performance énergétique
  ga: conradh feidhmíochta fuinnimh
  hr: ugovor o energetskom učinku
  hu: energiahatékonysági szerződés
  it: contratto EPC
  lt: energijos taupymo paslaugos
  lv: energoefektivitātes pakalpojumi
  mt: kuntratt tal-prestazzjoni enerġetika
  nl: energieprestatiecontract
  pl: umowa o poprawę efektywności
  pt: contrato de desempenho energético
  ro: contract de performanță energetică
  sk: garantovaná energetická služba, GES
  sl: energetsko pogodbeništvo
  sv: EPC-projekt
  see: energy efficiency, energy management, white certificates, energy services company, ESCO
  see da: energispareordning
  see hu: energiahatékonysági kötelezettségi rendszer, EKR

white certificates:
  bg: бели сертификати
  cs: bílé certifikáty
  da: hvide certifikater
  de: weiße Zertifikate
  el: λευκά πιστοποιητικά
  en: white certificates
  es: certificados de ahorro energético
  et: valged sertifikaadid
  fi: valkoiset sertifikaatit
  fr: certificats d'économies d'énergie, CEE
  ga: deimhnithe bána
  hr: bijeli certifikati
  hu: fehér bizonyítvány
  it: certificati bianchi
  lt: baltieji sertifikatai
  lv: baltie sertifikāti
  mt: ċertifikati bojod
  nl: witte certificaten
  pl: białe certyfikaty
  pt: certificados brancos
  ro: certificate albe
  sk: biele certifikáty
  sl: beli certifikati
  sv: vita certifikat
  see: energy performance contracting, energy efficiency, energy subsidy, energy services company, ESCO

energy services company:
  bg: ЕСКО
  cs: ?ESCO
  da: ?ESCO, energitjenester
  de: Energiedienstleister, Energiedienstleistung
  el: ?ESCO
  en: energy services company
  es: empresa de servicios energéticos
  et: ?ESCO, energiateenus, energiateenused
  fi: energiapalvelu
  fr: services énergétiques
  ga: ?ESCO
  hr: ?ESCO
  hu: ?ESCO
  it: ?ESCO
  lt: ?ESCO
  lv: ESKO
  mt: ?ESCO, servizzi tal-enerġija
  nl: ?ESCO
  pl: ?ESCO
  pt: empresa de serviços energéticos
  ro: ?ESCO
  sk: ?ESCO
  sl: ?ESCO
  sv: energitjänster
  see: energy performance contracting, energy company, white certificates, ESCO

hydrogen infrastructure:
  bg: водородна инфраструктура
  cs: vodíková infrastruktura
  da: brintinfrastruktur, brintrør
  de: Wasserstoffnetz, Wasserstoffkernnetz
  el: υποδομή υδρογόνου
  en: hydrogen infrastructure, hydrogen network
  es: infraestructura de hidrógeno, red de hidrógeno
  et: vesinikutaristu
  fi: vetyinfrastruktuuri, vetyverkko
  fr: infrastructure hydrogène, réseau hydrogène
  ga: bonneagar hidrigine
  hr: infrastruktura za vodik
  hu: hidrogén-infrastruktúra, hidrogén-infrastruktúrai
  it: infrastruttura per l'idrogeno
  lt: vandenilio infrastruktūra
  lv: ūdeņraža infrastruktūra
  mt: infrastruttura tal-idroġenu
  nl: waterstofnetwerk, waterstofinfrastructuur
  pl: infrastruktura wodorowa
  pt: infraestrutura de hidrogénio
  ro: infrastructură pentru hidrogen
  sk: vodíková infraštruktúra
  sl: vodikova infrastruktura
  sv: vätgasinfrastruktur
  see: hydrogen, gas network, electrolyser
  see en: hydrogen valley
  see pl: dolina wodorowa
  broader: energy infrastructure

electrolyser:
  bg: електролизьор
  cs: elektrolyzér
  da: elektrolyseanlæg
  de: Elektrolyseur, Elektrolyse
  el: ηλεκτρόλυση, ηλεκτρολύτης
  en: electrolyser, electrolysis
  es: electrolizador
  et: elektrolüüser
  fi: elektrolyyseri
  fr: électrolyseur
  ga: leictrealóir
  hr: elektrolizator
  hu: elektrolizáló
  it: elettrolizzatore
  lt: elektrolizeris, elektrolizė
  lv: elektrolīzers
  mt: elettrolizzatur
  nl: elektrolyser, elektrolyse
  pl: elektrolizer
  pt: eletrolisador
  ro: electrolizor
  sk: elektrolyzér
  sl: elektrolizer
  sv: elektrolysör
  see: hydrogen infrastructure, hydrogen, green hydrogen

heating cost billing:
  bg: топлинно счетоводство, сметка за парно
  cs: rozúčtování tepla
  da: varmeregnskab
  de: Heizkostenabrechnung
  el: κατανομή δαπανών θέρμανσης, κοινόχρηστα θέρμανσης
  en: heating cost billing
  es: reparto de costes de calefacción
  et: küttekulude jaotus
  fi: lämmityskustannusten jako
  fr: répartition des frais de chauffage
  ga: billeáil costas téimh
  hr: obračun topline
  hu: fűtési költségmegosztás
  it: ripartizione spese riscaldamento
  lt: šildymo sąskaita
  lv: apkures rēķins
  mt: kont tat-tisħin
  nl: stookkostenverdeling
  pl: rozliczenie ogrzewania
  pt: repartição de custos de aquecimento
  ro: repartizarea costurilor de încălzire
  sk: rozpočítanie tepla
  sl: delitev stroškov ogrevanja
  sv: individuell mätning och debitering
  see: heating, heating costs, heat meter, energy price, smart meter, heat cost allocator
  see lt: daliklis
  see lv: alokators
  see pt: repartidor de custos de aquecimento

heat meter:
  bg: топломер
  cs: měřič tepla, kalorimetr
  da: varmemåler
  de: Wärmezähler
  el: θερμιδομετρητής
  en: heat meter
  es: contador de calor
  et: soojusarvesti
  fi: lämpömäärämittari
  fr: compteur de chaleur
  ga: méadar teasa
  hr: toplinsko brojilo
  hu: hőmennyiségmérő
  it: contabilizzatore di calore
  lt: šilumos skaitiklis
  lv: siltuma skaitītājs
  mt: miter tas-sħana
  nl: warmtemeter
  pl: ciepłomierz
  pt: contador de calor
  ro: contor de energie termică
  sk: merač tepla
  sl: toplotni števec, kalorimeter
  sv: värmemätare
  see: heating cost billing, heat consumption

liquefied petroleum gas:
  bg: пропан-бутан, LPG, автогаз, газ пропан бутан
  cs: LPG, propan-butan, autoplyn
  da: flaskegas, LPG, autogas, propan
  de: Flüssiggas, Propangas, Autogas, LPG
  el: υγραέριο, προπάνιο, LPG
  en: liquefied petroleum gas, LPG, propane
  es: gas licuado, GLP, propano
  et: vedelgaas, propaan, vedelgaasi
  fi: nestekaasu, propaani
  fr: gaz de pétrole liquéfié, propane
  ga: gás peitriliam leachtaithe, própán, própáin
  hr: ukapljeni naftni plin, UNP, autoplin, LPG
  hu: PB-gáz, autógáz, propán
  it: gas di petrolio liquefatto, propano
  lt: suskystintos naftos dujos, SND
  lv: sašķidrinātā naftas gāze, propāns, sašķidrinātā gāze
  mt: LPG, gass taċ-ċilindru
  nl: lpg, propaan
  pl: gaz płynny, LPG, autogaz
  pt: gás de petróleo liquefeito, propano
  ro: gaz petrolier lichefiat, propan
  sk: LPG, propán-bután, autoplyn
  sl: utekočinjen naftni plin, UNP, avtoplin, LPG, plin v jeklenki
  sv: gasol, propan
  see: natural gas, oil, gas cylinder
  broader: fossil fuels
  see da: campinggas
  see de: Campinggas
  see el: βουτάνιο
  see fi: retkikaasu
  see hu: gázpalackcsere, gázpalackcserék
  see nl: campinggas
  see pt: gás butano
  see sv: fordonsgas, campinggas

gas cylinder:
  bg: газова бутилка
  cs: plynová lahev
  da: gasflaske
  de: Gasflasche
  el: φιάλη υγραερίου
  en: gas cylinder, gas bottle
  es: bombona, bombona de butano
  et: gaasiballoon
  fi: kaasupullo
  fr: bouteille de gaz
  ga: sorcóir gáis
  hr: plinska boca
  hu: gázpalack
  it: bombola di gas
  lt: dujų balionas
  lv: gāzes balons
  mt: ċilindru tal-gass
  nl: gasfles
  pl: butla gazowa, butla z gazem
  pt: botija de gás
  ro: butelie de gaz, butelii
  sk: plynová fľaša
  sl: plinska jeklenka
  sv: gasolflaska
  see: liquefied petroleum gas

chimney sweep:
  bg: коминочистач, почистване на комин
  cs: kominík, vyčištění komína, kominíci
  da: skorstensfejer, skorstensfejning
  de: Schornsteinfeger, Kaminkehrer, Rauchfangkehrer
  el: καπνοδοχοκαθαριστής, καθαρισμός καμινάδας
  en: chimney sweep, chimney cleaning
  es: deshollinador, limpieza de chimeneas
  et: korstnapühkija, korstnapühkimine, korstnapühkimise
  fi: nuohooja, nuohous, nuohota, nuohouksen
  fr: ramoneur, ramonage, ramonage cheminée
  ga: glantóir simléar
  hr: dimnjačar, čišćenje dimnjaka
  hu: kéményseprő, kéményseprés
  it: spazzacamino, pulizia canna fumaria
  lt: kaminkrėtys, kaminkrėčio
  lv: skursteņslauķis
  mt: tindif taċ-ċmieni
  nl: schoorsteenveger, schoorsteen vegen, schouwveger
  pl: kominiarz, czyszczenie komina
  pt: limpa-chaminés, limpeza de chaminés
  ro: coșar, curățare coșuri, hornar
  sk: kominár, čistenie komína
  sl: dimnikar, dimnikarska služba
  sv: skorstensfejare, sotare, sotning
  see: boiler, chimney, heating inspection, firewood
  see cs: revize komína
  see de: Kehrbezirk
  see en: flue inspection
  see fi: hormi

thermography:
  bg: термография, термовизионно заснемане
  cs: termovize, termovizní snímkování
  da: termografi, termisk luftfoto
  de: Thermografie, Wärmebild, Thermalbefliegung
  el: θερμογραφία
  en: thermography, thermal image, thermal imaging
  es: termografía, imagen térmica
  et: termograafia, termopilt, termopildi, termopilte
  fi: lämpökuvaus, lämpökuvauksen
  fr: thermographie, image thermique, thermographie aérienne
  ga: teirmeagrafaíocht, íomhá theirmeach, teirmeagrafaíochta
  hr: termografija, termovizija
  hu: termográfia, termográfiai
  it: termografia, immagine termica
  lt: termografija, termovizija
  lv: termogrāfija
  mt: termografija
  nl: thermografie, warmtebeeld, warmtescan
  pl: termowizja, termografia
  pt: termografia, imagem térmica
  ro: termografie, termoviziune
  sk: termovízia, termografia, termovízií
  sl: termografija, toplotna slika, termovizija
  sv: termografering, termografi
  see: insulation, aerial photo, heating, heat map
  see bg: термокамера
  see cs: termokamera
  see fi: lämpökamera
  see hr: termovizijska kamera
  see hu: hőkamera, hőkamerák
  see lv: termokamera
  see pl: kamera termowizyjna, ucieczka ciepła
  see sk: termokamera
  see sl: termokamera
  see sv: värmekamera
  see de: Wärmeverlust
  see en: heat loss
  see es: pérdida de calor
  see fr: déperdition de chaleur
  see it: dispersione termica
  see nl: warmteverlies

wind atlas:
  bg: ветрови атлас, вятърен потенциал
  cs: větrný atlas, větrný potenciál, větrná mapa
  da: vindatlas, vindressourcer
  de: Windatlas, Windpotenzial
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
  see: wind power, wind, wind priority area

grid fee:
  bg: мрежови такси, цена за пренос
  cs: distribuční poplatky, regulovaná složka ceny
  da: nettarif, netabonnement
  de: Netzentgelt, Netznutzungsentgelt
  el: χρεώσεις δικτύου, χρεώσεις χρήσης συστήματος
  en: grid fee, network charges, grid tariff
  es: peajes eléctricos, peaje de acceso
  et: võrgutasu, võrguteenuse hind, võrguteenuse hinna
  fi: sähkönsiirtohinta, siirtomaksu
  fr: tarif d'utilisation du réseau, TURPE, ?acheminement
  ga: táillí líonra leictreachais
  hr: mrežarina, naknada za mrežu
  hu: rendszerhasználati díj, hálózati díj
  it: oneri di rete
  lt: tinklo paslaugų kaina, perdavimo paslaugos kaina
  lv: tīkla tarifs, sadales tarifs
  mt: tariffi tan-netwerk tal-elettriku
  nl: netbeheerkosten, nettarief, transporttarief, nettarieven, transporttarieven
  pl: opłata dystrybucyjna, taryfa dystrybucyjna, opłata za przesył
  pt: tarifa de acesso às redes
  ro: tarif de distribuție, tarif de rețea
  sk: distribučné poplatky, poplatky za sieť
  sl: omrežnina
  sv: nätavgift, elnätsavgift
  see: electricity grid, energy tariff
  see de: Konzessionsabgabe
  see it: oneri di sistema
  see sv: effekttariff

vehicle-to-grid:
  bg: двупосочно зареждане
  cs: obousměrné nabíjení, V2G
  da: tovejsopladning, V2G
  de: bidirektionales Laden, Vehicle-to-Grid, V2G
  el: αμφίδρομη φόρτιση, V2G
  en: vehicle-to-grid, V2G, bidirectional charging
  es: carga bidireccional, V2G
  et: kahesuunaline laadimine, V2G
  fi: kaksisuuntainen lataus, V2G
  fr: recharge bidirectionnelle, V2G
  ga: luchtú déthreoch, V2G
  hr: dvosmjerno punjenje, V2G
  hu: kétirányú töltés, V2G
  it: ricarica bidirezionale, V2G
  lt: dvikryptis įkrovimas, V2G
  lv: divvirzienu uzlāde, V2G, divvirzienu uzlāžu
  mt: iċċarġjar bidirezzjonali, V2G
  nl: bidirectioneel laden, V2G
  pl: ładowanie dwukierunkowe, V2G
  pt: carregamento bidirecional, V2G
  ro: încărcare bidirecțională, V2G
  sk: obojsmerné nabíjanie, V2G
  sl: dvosmerno polnjenje, V2G
  sv: dubbelriktad laddning, V2G
  see: charging station, energy storage, smart grid, smart charging

smart charging:
  bg: интелигентно зареждане
  cs: chytré nabíjení
  da: intelligent opladning
  de: Lademanagement, intelligentes Laden
  el: έξυπνη φόρτιση
  en: smart charging
  es: carga inteligente
  et: nutilaadimine, nutilaadimise
  fi: älylataus, älylatauksen
  fr: recharge intelligente, smart charging
  ga: luchtú cliste
  hr: pametno punjenje
  hu: okostöltés
  it: ricarica intelligente
  lt: išmanusis įkrovimas
  lv: viedā uzlāde
  mt: iċċarġjar intelliġenti
  nl: slim laden
  pl: inteligentne ładowanie
  pt: carregamento inteligente
  ro: încărcare inteligentă
  sk: inteligentné nabíjanie
  sl: pametno polnjenje
  sv: smart laddning
  see: vehicle-to-grid, charging station

heat storage:
  bg: акумулиране на топлина
  cs: akumulace tepla, zásobník tepla
  da: varmelager, varmelagring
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
  nl: warmteopslag, warmtebuffer
  pl: magazyn ciepła, magazynowanie ciepła
  pt: armazenamento térmico, armazenamento de calor
  ro: stocarea căldurii, stocare termică
  sk: akumulácia tepla, zásobník tepla
  sl: hranilnik toplote, shranjevanje toplote
  sv: värmelager, värmelagring, ackumulatortank
  see: energy storage, district heating
  see da: damvarmelager
  see nl: WKO
  broader: energy storage

solar park:
  bg: фотоволтаичен парк, соларен парк
  cs: solární park, solární elektrárna, solárních elektráren
  da: solcellepark, solpark
  de: Solarpark, Freiflächenanlage
  el: φωτοβολταϊκό πάρκο
  en: solar park, solar farm, ground-mounted solar, solar plant
  es: parque solar, planta fotovoltaica, huerto solar, parques solares, huertos solares, parque fotovoltaico
  et: päikesepark, päikeseelektrijaam, päikesepargi, päikesejaam
  fi: aurinkopuisto, aurinkovoimala
  fr: parc solaire, centrale solaire au sol, ferme solaire, parc photovoltaïque
  ga: feirm ghréine
  hr: solarni park, solarna farma
  hu: naperőmű, napelempark, naperőművek
  it: parco solare, parco fotovoltaico, campo fotovoltaico, fotovoltaico a terra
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
  see: solar power, land use, agrivoltaics
  broader: solar power

agrivoltaics:
  bg: агрофотоволтаици
  cs: agrivoltaika
  da: agrivoltaik
  de: Agri-PV, Agri-Photovoltaik
  el: αγροβολταϊκά
  en: agrivoltaics
  es: agrovoltaica
  et: agri-PV
  fi: agri-PV
  fr: agrivoltaïsme
  ga: agri-PV
  hr: agrosolari
  hu: agrofotovoltaika
  it: agrivoltaico
  lt: agrovoltaika
  lv: agri-PV
  mt: agrivoltajka
  nl: agri-PV
  pl: agrofotowoltaika
  pt: agrovoltaico
  ro: agrivoltaic
  sk: agrovoltika
  sl: agrovoltaika
  sv: agrivoltaik
  see: solar park, agriculture
  broader: solar power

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
  it: termostato, termostato intelligente, cronotermostato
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
  see it: termovalvole

power quality:
  bg: качество на електроенергията
  cs: kvalita elektrické energie
  da: spændingskvalitet, elkvalitet
  de: Spannungsqualität, Netzqualität
  el: ποιότητα ισχύος
  en: power quality
  es: calidad de la energía eléctrica
  et: elektri kvaliteet, pingekvaliteet, pingekvaliteedi
  fi: sähkön laatu
  fr: qualité de l'électricité
  ga: cáilíocht cumhachta
  hr: kvaliteta električne energije
  hu: feszültségminőség, villamosenergia-minőség
  it: qualità della tensione
  lt: elektros kokybė
  lv: elektroenerģijas kvalitāte
  mt: kwalità tal-elettriku
  nl: spanningskwaliteit
  pl: jakość energii elektrycznej
  pt: qualidade da energia elétrica
  ro: calitatea energiei electrice
  sk: kvalita elektrickej energie
  sl: kakovost električne energije
  sv: elkvalitet, spänningskvalitet
  see: electricity grid, power outage, voltage, grid frequency
  see bg: напрежение
  see cs: napětí
  see en: harmonics

energy infrastructure:
  bg: енергийна инфраструктура
  cs: energetická infrastruktura
  da: energiinfrastruktur, energianlæg
  de: Energieinfrastruktur, Energieleitungen
  el: ενεργειακές υποδομές
  en: energy infrastructure
  es: infraestructura energética
  et: energiataristu
  fi: energiainfrastruktuuri
  fr: infrastructure énergétique
  ga: bonneagar fuinnimh
  hr: energetska infrastruktura
  hu: energetikai infrastruktúra
  it: infrastrutture energetiche, infrastruttura energetica
  lt: energetikos infrastruktūra
  lv: energoinfrastruktūra, enerģētikas infrastruktūra
  mt: infrastruttura tal-enerġija
  nl: energie-infrastructuur
  pl: infrastruktura energetyczna
  pt: infraestrutura energética
  ro: infrastructură energetică
  sk: energetická infraštruktúra
  sl: energetska infrastruktura
  sv: energiinfrastruktur
  see: energy, electricity grid, gas network, energy atlas

energy atlas:
  bg: енергиен атлас
  cs: energetický atlas
  da: energiatlas
  de: Energieatlas
  el: ενεργειακός χάρτης
  en: energy atlas, energy map
  es: mapa energético
  et: energiaatlas
  fi: energiakartta
  fr: atlas de l'énergie
  ga: atlas fuinnimh
  hr: energetski atlas
  hu: energiatérkép
  it: atlante energetico
  lt: energetikos žemėlapis
  lv: enerģētikas karte
  mt: mappa tal-enerġija
  nl: energieatlas
  pl: mapa energetyczna
  pt: mapa energético
  ro: hartă energetică
  sk: energetický atlas
  sl: energetski atlas
  sv: energikarta
  see: energy infrastructure, energy data

electric heating:
  bg: електрическо отопление, електрически радиатор
  cs: elektrické vytápění, přímotop
  da: elvarme, elradiator
  de: Elektroheizung
  el: ηλεκτρική θέρμανση, θερμοπομπός
  en: electric heating, electric heater, electric radiator
  es: calefacción eléctrica, radiador eléctrico, calefactor eléctrico, estufa eléctrica
  et: elektriküte, elektrikütte
  fi: sähkölämmitys, sähkölämmityksen
  fr: chauffage électrique, radiateur électrique, convecteur
  ga: téamh leictreach
  hr: električno grijanje, električni radijator
  hu: elektromos fűtés, villanykályha, villanyradiátor
  it: riscaldamento elettrico, stufa elettrica, termoconvettore
  lt: elektrinis šildymas
  lv: elektriskā apkure
  mt: tisħin bl-elettriku
  nl: elektrische verwarming
  pl: ogrzewanie elektryczne, grzejnik elektryczny
  pt: aquecimento elétrico, aquecedor elétrico, radiador elétrico
  ro: încălzire electrică, radiator electric, calorifer electric
  sk: elektrické vykurovanie, elektrické kúrenie
  sl: električno ogrevanje, električni radiator
  sv: elvärme, eluppvärmning, direktel
  see: heating, electricity consumption, underfloor heating
  broader: heating
  see bg: инфрачервено отопление
  see de: Nachtspeicherheizung, Infrarotheizung
  see el: θερμοσυσσωρευτής, θερμάστρα
  see en: storage heater, infrared heating
  see es: acumulador nocturno
  see hu: hőtárolós kályha
  see nl: infraroodverwarming
  see pt: acumulador de calor
  see ro: aeroterme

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
  see: energy consumption, heating, heat meter
  broader: energy consumption

renewable energy auction:
  bg: търг за ВЕИ
  cs: aukce obnovitelných zdrojů
  da: udbud af vedvarende energi, VE-udbud
  de: EEG-Ausschreibung
  el: διαγωνισμός ΑΠΕ
  en: renewable energy auction
  es: subasta de renovables
  et: taastuvenergia vähempakkumine
  fi: uusiutuvan energian tarjouskilpailu
  fr: appel d'offres énergies renouvelables
  ga: ceant in-athnuaite
  hr: dražba za obnovljive izvore
  hu: megújuló tender
  it: aste rinnovabili
  lt: AEI aukcionas
  lv: atjaunojamās enerģijas izsole
  mt: irkant tal-enerġija rinnovabbli
  nl: tender hernieuwbare energie
  pl: aukcja OZE
  pt: leilão de renováveis
  ro: licitație pentru energie regenerabilă
  sk: aukcia na obnoviteľné zdroje
  sl: dražba za OVE
  sv: auktion för förnybar el
  see: renewable energy, energy subsidy, renewable support scheme
  see de: Marktprämie, Ausschreibung Windenergie
  see en: contracts for difference
  see fr: complément de rémunération
  see ga: RESS
  see hr: premijski model
  see it: GSE
  see lv: obligātais iepirkums
  see nl: tender wind op zee
  see pt: leilão solar
  see ro: contracte pentru diferență, certificate verzi
  see sv: elcertifikat

renewable support scheme:
  bg: схема за подпомагане на ВЕИ
  cs: podpora obnovitelných zdrojů
  da: støtte til vedvarende energi
  de: EEG-Förderung, Förderung erneuerbarer Energien
  el: καθεστώς στήριξης ΑΠΕ
  en: renewable support scheme
  es: retribución de renovables
  et: taastuvenergia toetus
  fi: uusiutuvan energian tukijärjestelmä
  fr: soutien aux énergies renouvelables
  ga: scéim tacaíochta in-athnuaite
  hr: poticaji za obnovljive izvore
  hu: megújuló támogatási rendszer, METÁR
  it: incentivi alle rinnovabili
  lt: parama atsinaujinančiai energetikai
  lv: atjaunojamās enerģijas atbalsts
  mt: appoġġ għall-enerġija rinnovabbli
  nl: subsidie hernieuwbare energie
  pl: wsparcie OZE
  pt: apoio às renováveis
  ro: schemă de sprijin pentru regenerabile
  sk: podpora OZE
  sl: podporna shema OVE
  sv: stöd till förnybar el
  see: renewable energy auction, energy subsidy, feed-in tariff
  broader: energy subsidy

municipal energy consumption:
  bg: енергия в обществени сгради
  cs: spotřeba energie veřejných budov
  da: energiforbrug i offentlige bygninger, kommunale bygningers energiforbrug
  de: Energieverbrauch kommunaler Liegenschaften, kommunales Energiemanagement
  el: κατανάλωση ενέργειας δημοσίων κτιρίων
  en: energy consumption of public buildings, municipal energy consumption
  es: consumo energético de edificios públicos, consumo energético municipal
  et: avalike hoonete energiatarbimine
  fi: julkisten rakennusten energiankulutus
  fr: consommation énergétique des bâtiments publics, patrimoine communal énergie
  ga: tomhaltas fuinnimh foirgneamh poiblí
  hr: potrošnja energije u javnim zgradama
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
  broader: energy consumption
  see de: Energiebericht
  see hr: ISGE
