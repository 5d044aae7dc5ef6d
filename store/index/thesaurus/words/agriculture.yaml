# Agriculture: farming, crops, livestock, food, forestry, fishery, soil.

agriculture:
  bg: земеделие, селско стопанство, земеделски, аграрен, селскостопански, агро, аграрни
  cs: zemědělství, zemědělský, agrární
  da: landbrug, landbrugserhverv
  de: Landwirtschaft, Agrar
  el: ?γεωργία, αγροτικός τομέας, γεωργικός
  en: agriculture, farming, agri
  es: agricultura, sector agrario, agrícola, agrario, agropecuario, campo agrícola
  et: põllumajandus, põllumajanduslik, põlluharimine, põlluharimise
  fi: maatalous, viljely, maanviljely, maatalouden
  fr: agriculture, agricole
  ga: talmhaíocht, feirmeoireacht, talmhaí, saothrú talún, talmhaíochta
  hr: poljoprivreda, poljoprivredni, agrar, agro
  hu: mezőgazdaság, agrár, agrárium, földművelés, agráriumok
  it: agricoltura, agricolo, agraria
  lt: žemės ūkis, žemdirbystė, agrarinis
  lv: lauksaimniecība, lauksaimniecisks, zemkopība, agrārs
  mt: agrikoltura, biedja, agrikolu
  nl: landbouw, agrarisch
  pl: rolnictwo, rolniczy, rolny, agro
  pt: agricultura, agrícola, lavoura, agropecuária
  ro: agricultură, agricol, agrar
  sk: poľnohospodárstvo, poľnohospodársky, agro, roľnícky
  sl: kmetijstvo, kmetijski, agro, kmetovanje
  sv: jordbruk, lantbruk, jordbruksnäring
  see: farm, crop, livestock, farmer, agricultural land

farm:
  bg: земеделско стопанство, ферма
  cs: zemědělský podnik, farma, statek
  da: gård, landbrugsbedrift, bondegård, landbrugsejendom
  de: Bauernhof, landwirtschaftlicher Betrieb, ?Hof, Landwirtschaftsbetrieb, Bauernhöfe
  el: αγρόκτημα, αγροτική εκμετάλλευση, φάρμα, κτήμα
  en: farm, agricultural holding
  es: explotación agraria, granja, explotación agrícola, finca agrícola
  et: talu, põllumajandusettevõte, farm
  fi: maatila, farmi
  fr: exploitation agricole, ferme
  ga: feirm, feirmeacha, feirme
  hr: poljoprivredno gospodarstvo, farma, OPG, obiteljsko gospodarstvo, imanje
  hu: farm, tanya, farmok
  it: azienda agricola, fattoria, aziende agricole
  lt: ūkininko ūkis, žemės ūkio valda
  lv: saimniecība, zemnieku saimniecība, ferma
  mt: razzett, azjenda agrikola, farm, irziezet
  nl: boerderij, landbouwbedrijf, boerenbedrijf, hoeve, landbouwbedrijven, boerenbedrijven
  pl: gospodarstwo rolne, ?gospodarstwo, ferma, gospodarstwa rolne
  pt: exploração agrícola, ?quinta, herdade, fazenda, exploração agropecuária
  ro: fermă, exploatație agricolă, gospodărie agricolă
  sk: farma, poľnohospodársky podnik, gazdovstvo
  sl: kmetija, kmetijsko gospodarstvo, kmetija na podeželju, posestvo
  sv: gård, jordbruksföretag, bondgård, lantgård
  see: agriculture, agricultural land, farmer
  see en: smallholding, ranch

farmer:
  bg: земеделски производител, фермер, земеделец, земеделци
  cs: zemědělec, farmář, sedlák, zemědělci
  da: landmand, bonde, landmænd
  de: Landwirt, Bauer, Bauern
  el: ?αγρότης, ?αγρότες
  en: farmer
  es: agricultor
  et: talunik, talupidaja, põllumees, põllumehed
  fi: maanviljelijä, viljelijä, maajussi, maatalousyrittäjä
  fr: agriculteur, agricultrice, paysan, fermier
  ga: feirmeoir, feirmeoirí, feirmeora
  hr: poljoprivrednik, poljoprivrednici
  hu: gazdálkodó, őstermelő, gazda, gazdák
  it: agricoltore, contadino, imprenditore agricolo, coltivatore diretto
  lt: ūkininkas, žemdirbys
  lv: lauksaimnieks, zemnieks
  mt: bidwi, bdiewa
  nl: boer, landbouwers
  pl: rolnik, rolnicy
  pt: agricultor
  ro: fermier, agricultor
  sk: farmár, roľník, gazda, roľníci
  sl: kmet, kmetje
  sv: lantbrukare, bönder
  see: farm, agriculture

agricultural land:
  bg: земеделска земя, ?поле
  cs: zemědělská půda, pole, ?role
  da: landbrugsjord, mark, landbrugsareal
  de: landwirtschaftliche Fläche, ?Felder, Agrarfläche
  el: γεωργική γη, αγροτική γη, χωράφι
  en: agricultural land, farmland
  es: tierra agrícola, fincas rústicas, terreno rústico
  et: põllumaa, põllud, ?põld
  fi: maatalousmaa
  fr: terres agricoles, ?champs
  ga: talamh talmhaíochta, páirceanna, talamh feirme, gort
  hr: poljoprivredno zemljište
  hu: termőföld, mezőgazdasági terület, termőföldek
  it: terreno agricolo, superficie agricola, SAU
  lt: žemės ūkio naudmenos, laukai
  lv: lauksaimniecības zeme, lauki, lauksaimniecībā izmantojamā zeme, lauksaimniecības zemju
  mt: art agrikola, għelieqi tal-bdiewa, art għall-biedja, għelieqi, għalqa
  nl: landbouwgrond
  pl: grunty rolne, użytki rolne, ziemia rolna
  pt: terreno agrícola
  ro: teren agricol, terenuri agricole, pământ agricol
  sk: poľnohospodárska pôda, pole s plodinami
  sl: kmetijsko zemljišče, kmetijska zemlja, ?polje
  sv: jordbruksmark
  see: farm, soil, agricultural subsidies, agricultural parcel, agriculture, arable land
  see ro: extravilan, teren extravilan

arable land:
  bg: обработваема земя, орна земя, ниви
  cs: orná půda
  da: ager, agerjord
  de: Ackerland, Acker, Ackerflächen
  el: καλλιεργήσιμη γη
  en: arable land, cropland, arable fields
  es: tierra de cultivo
  et: haritav maa
  fi: viljelymaa, pelto, peltoala, pellon
  fr: terre arable, terres cultivables
  ga: talamh curaíochta
  hr: oranica, obradivo zemljište
  hu: szántó, szántóföld
  it: seminativi, campi coltivati
  lt: ariama žemė, dirbama žemė
  lv: aramzeme, tīrums
  mt: raba'
  nl: akkerland, akker
  pl: grunty orne, pole uprawne
  pt: terra arável, terra de cultivo
  ro: teren arabil
  sk: orná pôda
  sl: njiva
  sv: åkermark, åker, åkrar, åkerareal
  see: agricultural land, crop, agricultural parcel
  broader: agricultural land

farmland prices:
  bg: цени на земеделската земя
  cs: ceny zemědělské půdy
  da: priser på landbrugsjord
  de: Ackerlandpreise, Agrarlandpreise
  el: τιμές γεωργικής γης
  en: farmland prices
  es: precio de la tierra agrícola
  et: põllumaa hind
  fi: pellon hinta
  fr: prix des terres agricoles
  ga: praghsanna talamh feirme
  hr: cijene poljoprivrednog zemljišta
  hu: termőföldárak
  it: prezzi dei terreni agricoli
  lt: žemės ūkio paskirties žemės kainos
  lv: lauksaimniecības zemes cenas
  mt: prezzijiet tar-raba'
  nl: prijs landbouwgrond
  pl: ceny gruntów rolnych
  pt: preço da terra agrícola
  ro: prețul terenului agricol
  sk: ceny poľnohospodárskej pôdy
  sl: cene kmetijskih zemljišč
  sv: priser på jordbruksmark
  see: agricultural land, land value, land lease, land consolidation

agricultural parcel:
  bg: земеделски парцел
  cs: zemědělský pozemek, půdní blok, LPIS
  da: markblok
  de: Feldblock
  el: αγροτεμάχιο, αγροτεμάχια
  en: agricultural parcel, field parcel, LPIS
  es: parcela agrícola, SIGPAC, recinto SIGPAC
  et: põllumassiiv
  fi: peltolohko
  fr: parcelle agricole, RPG
  ga: dáileacht talmhaíochta
  hr: poljoprivredna parcela, ARKOD
  hu: mezőgazdasági parcella, MePAR
  it: particella agricola
  lt: žemės ūkio paskirties sklypas
  lv: lauku bloks
  mt: roqgħa agrikola
  nl: landbouwperceel
  pl: działka rolna, działek rolnych
  pt: parcela agrícola, parcelário, iSIP
  ro: parcelă agricolă
  sk: poľnohospodársky pozemok
  sl: GERK
  sv: jordbruksblock
  see: agricultural land, land parcel, arable land
  broader: agricultural land

agricultural subsidies:
  bg: земеделски субсидии, директни плащания, субсидии за земеделие, субсидии за фермери
  cs: zemědělské dotace, přímé platby, dotace pro zemědělce, přímých plateb
  da: landbrugsstøtte, direkte betalinger, hektarstøtte, grundbetaling, EU-landbrugsstøtte
  de: Agrarsubventionen, Direktzahlungen, Agrarförderung, Agrarprämien, Betriebsprämie
  el: αγροτικές επιδοτήσεις, ενιαία ενίσχυση, αγροτικές ενισχύσεις, γεωργικές επιδοτήσεις
  en: agricultural subsidies, farm payments, farm subsidies, basic payment, CAP payments
  es: ayudas agrarias, subvenciones agrícolas, ayudas PAC, subvención agraria
  et: põllumajandustoetused, otsetoetused, pindalatoetus, pindalatoetused
  fi: maataloustuki, viljelijätuki, maataloustuet, perustuki, maatalouden tuet, viljelijätuen, perustuen
  fr: aides agricoles, subventions agricoles, aide PAC, prime agricole
  ga: fóirdheontais talmhaíochta, íocaíochtaí feirme, deontais feirme
  hr: poljoprivredne potpore, izravna plaćanja, poticaji za poljoprivredu, poticaji
  hu: agrártámogatás, közvetlen kifizetés, földalapú támogatás, területalapú támogatás, gazdatámogatás
  it: sussidi agricoli, contributi agricoli, contributi PAC, aiuti agricoli
  lt: žemės ūkio parama, tiesioginės išmokos, išmokos ūkininkams
  lv: lauksaimniecības subsīdijas, tiešmaksājumi, platībmaksājumi, LAD atbalsts, lauku atbalsts
  mt: sussidji agrikoli, għajnuna għall-bdiewa
  nl: landbouwsubsidies, landbouwsteun, boerensubsidie
  pl: dopłaty bezpośrednie, dotacje rolne, ?dopłaty, dopłaty dla rolników
  pt: subsídios agrícolas, ajudas à agricultura, apoios agrícolas
  ro: subvenții agricole, plăți directe, subvenții APIA, plăți agricole
  sk: poľnohospodárske dotácie, priame platby, dotácie pre farmárov, agrodotácie, priamych platieb
  sl: kmetijske subvencije, neposredna plačila, subvencije za kmete
  sv: jordbruksstöd, lantbrukarstöd, EU-stöd lantbruk, gårdsstöd
  see: agriculture, rural development, common agricultural policy, agricultural land, farm income
  broader: subsidy
  see bg: ДФЗ
  see cs: SZIF
  see el: ΟΠΕΚΕΠΕ
  see es: FEGA
  see et: PRIA
  see hr: APPRRR
  see it: AGEA
  see lt: pasėlių deklaravimas, NMA
  see pl: ARiMR
  see pt: IFAP
  see ro: APIA, AFIR
  see sk: PPA
  see sl: KOPOP, ARSKTRP

common agricultural policy:
  bg: обща селскостопанска политика, ОСП
  cs: společná zemědělská politika, SZP
  da: fælles landbrugspolitik
  de: Gemeinsame Agrarpolitik, ?GAP
  el: κοινή αγροτική πολιτική, ΚΑΠ
  en: common agricultural policy, ?CAP
  es: política agrícola común, PAC
  et: ühine põllumajanduspoliitika
  fi: yhteinen maatalouspolitiikka
  fr: politique agricole commune, PAC
  ga: comhbheartas talmhaíochta, CBT, CAP
  hr: zajednička poljoprivredna politika, ZPP
  hu: közös agrárpolitika, KAP
  it: politica agricola comune, PAC
  lt: bendra žemės ūkio politika, BŽŪP
  lv: kopējā lauksaimniecības politika, KLP
  mt: politika agrikola komuni, PAK, CAP
  nl: gemeenschappelijk landbouwbeleid, GLB
  pl: wspólna polityka rolna, WPR
  pt: política agrícola comum, PAC
  ro: politica agricolă comună, PAC
  sk: spoločná poľnohospodárska politika, SPP
  sl: skupna kmetijska politika, SKP
  sv: gemensam jordbrukspolitik
  see: agricultural subsidies, rural development

organic farming:
  bg: биологично земеделие, био, биоферма
  cs: ekologické zemědělství, bio, biofarma, ekozemědělství, biofarem
  da: økologisk, økologisk landbrug, ?økologi, øko, økolog
  de: Bio, Ökolandbau, ökologischer Landbau, Bio-Landwirtschaft, Biobauer, Biohof, Biobauernhof, Biobauernhöfe, Biobauern, Biohöfe
  el: βιολογική γεωργία, βιολογικά, βιολογική καλλιέργεια, βιοκαλλιέργεια
  en: organic farming, organic
  es: agricultura ecológica, ?ecológico, ?bio, ?orgánico
  et: mahepõllumajandus, mahe, mahetalu
  fi: luomu, luomutuotanto, luomuviljely, luonnonmukainen, luomutuotannon
  fr: agriculture biologique, bio, agriculture bio, culture bio
  ga: feirmeoireacht orgánach, orgánach
  hr: ekološka poljoprivreda, organski uzgoj
  hu: ökológiai gazdálkodás, biogazdálkodás, bio, ökogazdálkodás, biogazda
  it: agricoltura biologica, biologico, ?bio, coltivazione biologica
  lt: ekologinis ūkininkavimas, ekologinis ūkis
  lv: bioloģiskā lauksaimniecība, biosaimniecība
  mt: biedja organika, organiku
  nl: biologische landbouw, bioboer, biologisch, biolandbouw
  pl: rolnictwo ekologiczne, ekologiczne gospodarstwo, gospodarstwa ekologiczne
  pt: agricultura biológica, ?bio, agricultura bio, ?orgânico, agricultura orgânica
  ro: agricultură ecologică, ?bio, agricultură bio
  sk: ekologické poľnohospodárstvo, biofarma, ekofarma, bio
  sl: ekološko kmetijstvo, eko kmetija, ekološko kmetovanje
  sv: ekologisk odling, ekologiskt jordbruk, ekologiskt, eko, KRAV-odling
  see: agriculture, food, organic food
  see hu: biopiac
  see sv: KRAV-märkt
  broader: agriculture

organic food:
  bg: биопродукти, биохрана, биологични продукти
  cs: biopotraviny
  da: økologiske fødevarer, økologiske varer
  de: Bioprodukte, Biolebensmittel
  el: βιολογικά προϊόντα
  en: organic food, bio food
  es: productos ecológicos
  et: mahetoit, mahetooted, ökotoit, mahetoidu
  fi: luomuruoka, luomutuote
  fr: produits biologiques
  ga: bia orgánach, táirgí orgánacha
  hr: ekološki proizvodi, eko proizvodi, bio hrana
  hu: biotermék
  it: prodotti biologici, prodotti bio
  lt: ekologiški produktai, ekologiškas maistas, bio produktai
  lv: bioloģiskie produkti, bioprodukti, ekoloģiski produkti
  mt: prodotti organiċi
  nl: biologische producten
  pl: żywność ekologiczna, eko żywność, żywność bio
  pt: produtos biológicos
  ro: produse ecologice, produse bio
  sk: biopotraviny
  sl: ekološka živila, biološka hrana, bio hrana
  sv: ekologisk mat
  see: organic farming, food
  broader: food

crop:
  bg: земеделски култури, растениевъдство, посеви
  cs: zemědělské plodiny, rostlinná výroba, plodiny, pěstování
  da: afgrøde, afgrøder, planteavl, afgrødevalg, dyrkning
  de: Ackerbau, Feldfrüchte, Nutzpflanzen, ?Anbau, Kulturpflanzen
  el: καλλιέργεια, γεωργικές καλλιέργειες, φυτική παραγωγή
  en: crops, arable farming, ?crop, cultivation, grow crops
  es: cultivo, cultivos, producción vegetal
  et: põllukultuurid, taimekasvatus
  fi: viljelykasvit, kasvinviljely, viljellä
  fr: cultures agricoles, production végétale, grandes cultures, cultiver
  ga: barraí, curadóireacht, ?barra, cur barr
  hr: ratarstvo, usjevi, poljoprivredne kulture, uzgoj bilja
  hu: növénytermesztés, szántóföldi növények, haszonnövény
  it: colture, coltivazioni, produzione vegetale
  lt: pasėliai, augalininkystė, žemės ūkio augalai, žemdirbystės kultūros
  lv: kultūraugi, augkopība, sējumi
  mt: għelejjel, uċuħ tar-raba', uċuħ, wiċċ tar-raba'
  nl: gewas, gewassen, akkerbouw, teelt
  pl: uprawy, uprawa roślin, rośliny uprawne
  pt: culturas agrícolas, produção vegetal, cultivo, plantação, plantações
  ro: culturi agricole, producție vegetală
  sk: poľnohospodárske plodiny, rastlinná výroba, plodiny, pestovanie
  sl: poljščine, poljedelstvo, kmetijske rastline, pridelava
  sv: gröda, växtodling, odling, odla
  see: agriculture, harvest, cereals, crop rotation, sowing
  see nl: akkerbouwer
  see pl: plantacja
  broader: agriculture

cereals:
  bg: зърнени култури, зърно
  cs: obilí, obiloviny
  da: korn
  de: Getreide, ?Korn
  el: δημητριακά, σιτηρά
  en: cereals, grain
  es: cereales, ?grano
  et: teravili, vili
  fi: vilja, viljan viljely
  fr: céréales, ?grains
  ga: gránach, arbhar, grán
  hr: žitarice, žito
  hu: gabona
  it: cereali
  lt: javai, grūdai
  lv: graudaugi, labība
  mt: ċereali
  nl: granen, graan
  pl: zboże
  pt: cereais, cereal
  ro: cereale, grâne
  sk: obilniny, obilie, obilný
  sl: žita
  sv: spannmål, korn, säd
  see: crop, wheat, maize, barley, harvest, bread, rye, oats
  see da: kornmarked
  broader: crop

rice:
  bg: ориз, оризище
  cs: rýže
  da: ris
  de: Reis
  el: ρύζι, ορυζώνας
  en: rice
  es: arroz
  et: riis, riisi
  fi: riisi
  fr: riz
  ga: rís
  hr: riža
  hu: rizs
  it: riso, risaia, risicoltura
  lt: ryžiai
  lv: rīsi
  mt: ross
  nl: rijst
  pl: ryż
  pt: arroz
  ro: orez
  sk: ryža
  sl: riž
  sv: ris
  see: cereals, food
  broader: cereals

potato:
  bg: картофи
  cs: brambory
  da: kartofler, kartoffel, spisekartofler
  de: Kartoffel, Kartoffeln, Erdäpfel, Speisekartoffeln
  el: πατάτα, πατάτες
  en: potato, potatoes
  es: patata, patatas, ?papa
  et: kartul, kartulid
  fi: peruna, perunat, pottu
  fr: pomme de terre, pommes de terre, patate
  ga: práta, prátaí
  hr: krumpir
  hu: burgonya, krumpli
  it: patata, patate
  lt: bulvės
  lv: kartupeļi
  mt: patata
  nl: aardappel, aardappelen, pieper
  pl: ziemniak, ziemniaki, kartofle, kartofel, pyry
  pt: batata
  ro: cartof, cartofi
  sk: zemiaky, krumple
  sl: krompir, krompirja
  sv: potatis, potatisodling
  see: crop, vegetables
  see it: patate novelle
  see nl: frieten
  broader: crop

sugar:
  bg: захар, захарен, захарни
  cs: cukr
  da: sukker
  de: Zucker
  el: ζάχαρη
  en: sugar
  es: azúcar
  et: suhkur, suhkru
  fi: sokeri
  fr: sucre
  ga: siúcra
  hr: šećer
  hu: cukor
  it: zucchero
  lt: cukrus
  lv: cukurs
  mt: zokkor
  nl: suiker
  pl: cukier, cukru
  pt: açúcar
  ro: zahăr
  sk: cukor, cukru
  sl: sladkor, sladkorja
  sv: socker
  see: food, sugar beet, sugar cane, crop, sugar factory, sweets
  broader: food

oilseeds:
  bg: маслодайни култури
  cs: olejniny
  da: olieafgrøder
  de: Ölsaaten
  el: ελαιούχοι σπόροι
  en: oilseeds, oil crops
  es: oleaginosas
  et: õlikultuurid
  fi: öljykasvit
  fr: oléagineux
  ga: síolta ola
  hr: uljarice
  hu: olajnövények
  it: semi oleosi, oleaginose
  lt: aliejiniai augalai
  lv: eļļas augi
  mt: żrieragħ żejtnija
  nl: oliezaden
  pl: rośliny oleiste
  pt: oleaginosas
  ro: semințe oleaginoase
  sk: olejniny
  sl: oljnice
  sv: oljeväxter, oljefrön
  see: edible oil, rapeseed, sunflower, soybean, crop
  see cs: řepkový olej
  see da: rapsolie
  see de: Rapsöl
  see en: sunflower seeds
  see fi: rypsiöljy
  see hr: ulje od suncokreta
  see hu: napraforgóolaj, repceolaj
  see it: semi di girasole
  see pl: olej rzepakowy
  see ro: ulei de floarea-soarelui
  see sk: repkový olej
  see sv: rapsolja
  broader: crop

rapeseed:
  bg: рапица
  cs: řepka, řepek
  da: raps
  de: Raps
  el: ελαιοκράμβη
  en: rapeseed, oilseed rape
  es: colza
  et: raps
  fi: rapsi, rypsi
  fr: colza
  ga: ráib
  hr: uljana repica
  hu: repce
  it: colza
  lt: rapsai
  lv: rapsis
  mt: kolza
  nl: koolzaad, raapzaad
  pl: rzepak
  pt: colza
  ro: rapiță
  sk: repka
  sl: oljna ogrščica
  sv: raps
  see: oilseeds, edible oil, sunflower, soybean
  broader: oilseeds

legumes:
  bg: бобови култури
  cs: luštěniny
  da: bælgplanter
  de: Hülsenfrüchte, Leguminosen
  el: όσπρια, ψυχανθή
  en: legumes, pulses
  es: legumbres
  et: kaunviljad
  fi: palkokasvit
  fr: légumineuses, légumes secs
  ga: piseánaigh
  hr: mahunarke
  hu: hüvelyesek
  it: legumi
  lt: ankštiniai augalai
  lv: pākšaugi
  mt: legumi
  nl: peulvruchten
  pl: rośliny strączkowe, strączkowe
  pt: leguminosas
  ro: leguminoase
  sk: strukoviny
  sl: stročnice
  sv: baljväxter
  see: crop, beans, peas, lentils, vegetables, chickpeas
  see da: hestebønner
  see fi: härkäpapu, härkäpavun
  see hu: zöldbab
  see pt: favas
  see sl: bob
  broader: crop

vegetables:
  bg: зеленчуци, зеленчук
  cs: zelenina
  da: grøntsager, grønsager
  de: Gemüse, Gemüsebau
  el: λαχανικά, κηπευτικά
  en: vegetables, vegetable, veg
  es: hortalizas, verduras, hortícola
  et: köögiviljad, köögivili, aedvili
  fi: vihannekset, kasvikset
  fr: légumes, maraîchage
  ga: glasraí, glasra
  hr: povrće
  hu: zöldség, zöldségfélék
  it: ortaggi, verdure
  lt: daržovės
  lv: dārzeņi
  mt: ħaxix
  nl: groenten, groente, groenteteelt
  pl: warzywa
  pt: hortícolas, legumes frescos, hortaliças, verduras
  ro: legume
  sk: zelenina
  sl: zelenjava
  sv: grönsaker, grönsaksodling
  see: fruit, greenhouse, food, tomato, carrot, cucumber, lettuce, onion
  see el: οπωροκηπευτικά, μαναβική
  see es: huerta
  see et: juurvili
  see fr: primeurs
  see hu: répa
  see it: insalata, ortofrutta
  see mt: ħasil
  see ro: solar legume
  broader: food

fruit:
  bg: плодове, овощарство
  cs: ovoce, ovocnářství
  da: frugt, frugtavl
  de: Obst, Obstbau, Früchte
  el: φρούτα
  en: fruit, fruit growing
  es: fruta
  et: puuviljad
  fi: hedelmät
  fr: fruits, fruits frais
  ga: torthaí, toradh
  hr: voće, voćarstvo
  hu: gyümölcs
  it: frutta, frutticoltura
  lt: vaisiai
  lv: augļi, augļkopība
  mt: frott
  nl: fruit, fruitteelt
  pl: owoce, uprawa owoców
  pt: fruta
  ro: fructe, pomicultură
  sk: ovocie
  sl: sadje, sadjarstvo
  sv: frukt, fruktodling
  see: vegetables, food, orchard, apple, pear, fruit tree, cherry, plum
  see el: δενδροκαλλιέργεια
  see et: õunapuu
  see fr: arboriculture
  see hu: barack
  broader: food

berries:
  bg: горски плодове
  cs: bobuloviny, lesní plody, bobule
  da: bær
  de: Beeren
  el: μούρα
  en: berries
  es: bayas, frutos rojos
  et: marjad
  fi: marjat
  fr: fruits rouges, petits fruits, ?baies
  ga: ?caora
  hr: bobičasto voće
  hu: bogyós gyümölcsök
  it: frutti di bosco, bacche
  lt: uogos
  lv: ogas
  mt: frott tal-bosk
  nl: bessen
  pl: owoce jagodowe
  pt: frutos vermelhos, bagas
  ro: fructe de pădure
  sk: bobuľoviny, lesné plody
  sl: jagodičevje
  sv: bär
  see: fruit, strawberry, raspberry, blueberry, mushrooms, blackberry
  see fi: puolukka, marjanpoiminta
  see ga: caora fíniúna
  see lv: dzērvenes
  see sv: lingon, bärplockning
  broader: fruit

citrus fruit:
  bg: цитрусови плодове
  cs: citrusy
  da: citrusfrugter, citrus
  de: Zitrusfrüchte
  el: εσπεριδοειδή
  en: citrus fruit
  es: cítricos
  et: tsitrusviljad
  fi: sitrushedelmät, sitrukset
  fr: agrumes
  ga: torthaí citris
  hr: agrumi
  hu: citrusfélék, citrus
  it: agrumi
  lt: citrusiniai vaisiai
  lv: citrusaugļi
  mt: frott taċ-ċitru
  nl: citrusvruchten, citrus
  pl: owoce cytrusowe, cytrusy
  pt: citrinos, cítricos
  ro: citrice
  sk: citrusy
  sl: agrumi, citrusi
  sv: citrusfrukter, citrus
  see: fruit, oranges, lemon, mandarin orange
  broader: fruit
  see fr: orange amère

olive:
  bg: маслини
  cs: olivy
  da: oliven
  de: Oliven
  el: ελιά, ελιές
  en: olive, olive trees
  es: aceituna, olivo
  et: oliivid
  fi: oliivi
  fr: olive, olivier
  ga: ológ, olóige, ológa
  hr: maslina, masline
  hu: olajbogyó
  it: oliva, olivicoltura, ulivo
  lt: alyvuogės
  lv: olīvas
  mt: żebbuġ
  nl: olijven, olijf
  pl: oliwki, oliwek
  pt: azeitona, oliveira
  ro: măsline
  sk: olivy
  sl: oljke, oljka
  sv: oliver
  see: olive oil, olive grove, fruit, edible oil, olive mill
  see es: AOVE
  see it: olio extravergine

edible oil:
  bg: олио, растително масло, олио за готвене
  cs: rostlinný olej, jedlý olej, olej na vaření
  da: madolie, planteolie
  de: Speiseöl, Pflanzenöl, ?Öl
  el: φυτικά έλαια, σπορέλαιο, βρώσιμα έλαια, μαγειρικό λάδι
  en: edible oil, vegetable oil, cooking oil
  es: aceite vegetal, aceite comestible, aceite de cocina
  et: toiduõli, taimeõli, õli
  fi: kasviöljy, ruokaöljy
  fr: huile végétale, huile alimentaire
  ga: ola glasraí, ola chócaireachta
  hr: biljno ulje, jestivo ulje, ulje za kuhanje
  hu: étolaj, növényi olaj, ?olaj
  it: olio vegetale, olio alimentare, olio di semi
  lt: augalinis aliejus, aliejus
  lv: augu eļļa, pārtikas eļļa, eļļa
  mt: żejt veġetali, żejt tat-tisjir, żejt tal-ikel
  nl: plantaardige olie, spijsolie, ?olie
  pl: olej roślinny, olej jadalny, olej spożywczy
  pt: óleo vegetal, óleo alimentar, óleo de cozinha
  ro: ulei vegetal, ulei comestibil, ulei alimentar, ulei de gătit
  sk: rastlinný olej, jedlý olej, olej na varenie
  sl: jedilno olje, rastlinsko olje, olje za kuhanje
  sv: vegetabilisk olja, matolja, ?olja
  see: oilseeds, olive, food, rapeseed
  broader: food
  see en: rapeseed oil
  see et: rapsiõli
  see fr: huile de colza
  see ga: ola ráibe

wine:
  bg: вино, винопроизводство
  cs: víno
  da: vin
  de: Wein, Weinproduktion
  el: κρασί, οίνος
  en: wine
  es: vino, vinícola
  et: vein
  fi: viini
  fr: vin
  ga: fíon
  hr: vino
  hu: bor
  it: vino
  lt: vynas
  lv: vīns
  mt: inbid, inbejjed
  nl: wijn
  pl: wino
  pt: vinho
  ro: vin, vinuri
  sk: víno
  sl: vino
  sv: vin
  see: viticulture, vineyard, winery, alcohol, protected designation of origin, beverages, grape, winemaker
  broader: beverages
  see cs: vinný sklep
  see da: rødvin
  see de: Rotwein
  see el: αμπέλι
  see es: enología
  see fi: punaviini
  see fr: vigne
  see hr: loza
  see hu: pince, borvidék, vörösbor
  see lt: vynininkystė
  see mt: dwieli
  see pl: winorośl
  see ro: viță de vie
  see sk: vínna pivnica
  see sl: trta, vinska klet
  see sv: rödvin

winemaker:
  bg: винар
  cs: vinař
  da: vinbonde
  de: Winzer
  el: οινοποιός
  en: winemaker, wine grower
  es: viticultor
  et: veinimeister
  fi: viininviljelijä
  fr: vigneron
  ga: déantóir fíona
  hr: vinar
  hu: borász
  it: viticoltore
  lt: vyndarys
  lv: vīndaris
  mt: produttur tal-inbid
  nl: wijnboer
  pl: winiarz
  pt: viticultor
  ro: viticultor
  sk: vinár
  sl: vinar
  sv: vinbonde
  see: wine, winery, viticulture, vineyard, grape, wine shop
  broader: farmer

viticulture:
  bg: лозарство
  cs: vinohradnictví, vinařství
  da: vindyrkning
  de: Weinbau
  el: αμπελουργία
  en: viticulture, wine growing
  es: viticultura
  et: viinamarjakasvatus
  fi: viininviljely
  fr: viticulture, viticole
  ga: fíonsaothrú
  hr: vinogradarstvo
  hu: szőlészet, szőlőtermesztés
  it: viticoltura
  lt: vynuogininkystė
  lv: vīnkopība
  mt: vitikultura
  nl: wijnbouw
  pl: uprawa winorośli, winiarstwo
  pt: viticultura, vitivinícola
  ro: viticultură
  sk: vinohradníctvo, vinárstvo
  sl: vinogradništvo
  sv: vinodling
  see: wine, vineyard, grape, winery, winemaker, wine shop
  broader: agriculture

beer:
  bg: бира, пиво
  cs: pivo
  da: øl
  de: Bier
  el: μπύρα, μπίρα, ζύθος
  en: beer
  es: cerveza
  et: õlu, õlled
  fi: olut, kalja
  fr: bière
  ga: beoir, leann
  hr: pivo
  hu: sör
  it: birra
  lt: alus
  lv: alus
  mt: birra, birer
  nl: bier
  pl: piwo
  pt: cerveja
  ro: bere
  sk: pivo
  sl: pivo
  sv: öl
  see: alcohol, beverages, brewery, hops
  broader: beverages
  see bg: пивовар
  see cs: pivovarnictví
  see da: ølbrygning, mikrobryggeri, brygge øl
  see de: brauen
  see en: brewer, lager
  see es: cervecería artesanal
  see fi: pienpanimo, oluen panenta
  see fr: brasserie artisanale, brasseur
  see ga: grúdaireacht, pionta
  see hr: pivar
  see hu: sörfőzés
  see nl: pils, bierbrouwer, brouwen
  see pt: cervejaria artesanal
  see sk: pivovarníctvo
  see sl: pivovar
  see sv: brygga öl, mikrobryggeri

beverages:
  bg: напитки
  cs: nápoje
  da: drikkevarer, drikke
  de: Getränke
  el: ποτά
  en: beverages, drinks
  es: bebidas
  et: joogid, jook
  fi: juomat
  fr: boissons
  ga: deochanna, deoch
  hr: pića
  hu: italok
  it: bevande, bibite
  lt: gėrimai
  lv: dzērieni
  mt: xorb, xarba
  nl: dranken
  pl: napoje
  pt: bebidas
  ro: băuturi
  sk: nápoje
  sl: pijače
  sv: drycker
  see: food, soft drink, coffee, juice, wine, beer, tea, mineral water
  see da: saft
  see de: trinken
  see el: εμφιαλωμένο νερό
  see es: bebida alcohólica
  see fr: cafés
  see ga: uisce buidéil, sú oráistí
  see hu: inni
  see mt: ilma tal-flixkun
  see nl: limonade, drinken
  see sl: kavni
  see sv: saft, dricka

flowers:
  bg: цветя, цветарство, цвете
  cs: květiny, pěstování květin, kytky
  da: blomster
  de: Blumen
  el: λουλούδια, ανθοκομία, άνθη
  en: flowers
  es: flores, flor
  et: lilled, lill
  fi: kukat, kukka
  fr: fleurs
  ga: bláthanna, bláth
  hr: cvijeće, cvijet
  hu: virágok
  it: fiori
  lt: gėlės
  lv: ziedi, puķes
  mt: fjuri
  nl: bloemen
  pl: kwiaty
  pt: flores, flor
  ro: flori, floare
  sk: kvety, kvetina
  sl: cvetje, rože
  sv: blommor
  see: ornamental plants, florist, horticulture, plant, garden, greenhouse, plant nursery, rose
  see bg: букет
  see da: stauder
  see en: bouquet
  see es: ramo de flores, horticultura ornamental
  see et: aiataimed
  see fi: puutarhakukat
  see fr: bouquet, horticole
  see hu: virágos
  see it: florovivaismo
  see lv: stādi
  see mt: ward
  see nl: snijbloemen
  see pl: bukiet
  see pt: ramo de flores
  see ro: buchet de flori
  see sk: kytica
  see sl: šopek, šopka
  broader: ornamental plants

plant nursery:
  bg: разсадник
  cs: školka rostlin
  da: gartneri, plantskole
  de: Gärtnerei
  el: φυτώριο
  en: plant nursery
  es: vivero
  et: puukool
  fi: taimisto
  fr: pépinière
  ga: plandlann, plandlainne, plandlanna
  hr: rasadnik, rasadnici
  hu: faiskola
  it: vivaio, vivai
  lt: medelynas
  lv: stādaudzētava
  mt: mixtla
  nl: kwekerij
  pl: szkółka roślin
  pt: viveiro
  ro: pepinieră
  sk: škôlka rastlín
  sl: drevesnica
  sv: plantskola
  see: flowers, tree nursery, garden centre, florist, rose, ornamental plants, tulip

ornamental plants:
  bg: декоративни растения
  cs: okrasné rostliny
  da: prydplanter
  de: Zierpflanzen
  el: καλλωπιστικά φυτά
  en: ornamental plants
  es: plantas ornamentales
  et: ilutaimed
  fi: koristekasvit
  fr: plantes ornementales
  ga: plandaí ornáideacha
  hr: ukrasno bilje
  hu: dísznövény
  it: piante ornamentali
  lt: dekoratyviniai augalai
  lv: dekoratīvie augi
  mt: pjanti ornamentali
  nl: sierplanten, sierteelt
  pl: rośliny ozdobne
  pt: plantas ornamentais
  ro: plante ornamentale
  sk: okrasné rastliny
  sl: okrasne rastline
  sv: prydnadsväxter
  see: flowers, horticulture, garden, florist, rose, plant nursery, tulip

greenhouse:
  bg: оранжерия, парник, парници
  cs: skleník, fóliovník
  da: drivhus, væksthus
  de: Gewächshaus, Treibhaus, Unterglasanbau, Glashaus
  el: θερμοκήπιο
  en: greenhouse, glasshouse, polytunnel, greenhouse growing
  es: invernadero
  et: kasvuhoone
  fi: kasvihuone
  fr: serre agricole, ?serre, serre horticole
  ga: teach gloine, tithe gloine
  hr: staklenik, plastenik, staklenici, plastenici
  hu: üvegház, fóliasátor, melegház, fóliasátrak
  it: serra, serre, serra agricola
  lt: šiltnamis
  lv: siltumnīca
  mt: serra, serer
  nl: broeikas, glastuinbouw, ?kas, kassen, ?serre, kassenbouw
  pl: szklarnia, tunel foliowy, foliak
  pt: estufa agrícola, ?estufa
  ro: seră, solarii
  sk: skleník, fóliovník
  sl: rastlinjak, steklenjak
  sv: växthus
  see: vegetables, flowers, vertical farming, hydroponics
  see es: plásticos agrícolas

harvest:
  bg: реколта, жътва
  cs: sklizeň, žně, sklízet, sklizně, úroda
  da: høst
  de: Ernte
  el: συγκομιδή, σοδειά
  en: ?harvest, harvesting
  es: cosecha, cosechar, recolección agrícola
  et: saagikoristus, viljasaak, saak, viljakoristus
  fi: sato, sadonkorjuu, sadot, korjata sato
  fr: récolte, moisson
  ga: fómhar barr, fómhar
  hr: žetva, berba, urod
  hu: betakarítás, aratás, szüret, betakarítani
  it: raccolto, mietitura, ?raccogliere, mietere
  lt: derlius, derliaus nuėmimas
  lv: raža, ražas novākšana
  mt: ħsad
  nl: oogst
  pl: zbiory, plony, żniwa, zbiór plonów
  pt: colheita, colher
  ro: recoltă, recoltare, cules, seceriș
  sk: úroda, zber úrody, žatva, žať
  sl: žetev, letina, pridelek, žetve, pridelka
  sv: skörd
  see: crop, cereals, crop yield, grape harvest, yield forecast, combine harvester
  see el: αγροτική παραγωγή
  see en: grain harvest, yields

seed:
  bg: семена, посевен материал, семе
  cs: osivo, semena
  da: såsæd, frø, udsæd
  de: Saatgut, Samen
  el: σπόροι
  en: seeds, ?seed
  es: semillas, simiente
  et: seemned, seeme, külviseeme
  fi: siemenet, siemen, siemenvilja
  fr: semences, ?graines
  ga: síolta, síol
  hr: sjeme, sjemena
  hu: vetőmag, ?mag
  it: sementi, ?semi
  lt: sėklos
  lv: sēklas
  mt: żerriegħa, żrieragħ
  nl: zaaizaad, zaden
  pl: materiał siewny, nasiona
  pt: sementes
  ro: semințe, sămânță
  sk: osivo, semená
  sl: semena, seme
  sv: utsäde, frön, ?frö, fröer
  see: crop, plant variety, plant breeding, sowing, genetically modified organism, seedling
  see cs: sadba
  see da: frøavl, frøfirma
  see de: Samenbank
  see el: σποροπαραγωγή, πολλαπλασιαστικό υλικό
  see hr: sadni materijal
  see lt: selekcija
  see lv: selekcija, stādāmais materiāls
  see nl: pootgoed
  see sk: sadivo

plant variety:
  bg: сортове растения
  cs: odrůda
  da: plantesorter
  de: Pflanzensorten
  el: ποικιλία φυτών
  en: plant variety, cultivar
  es: variedades vegetales
  et: taimesordid
  fi: kasvilajike
  fr: variété végétale
  ga: cineál planda
  hr: sorte bilja
  hu: növényfajta
  it: varietà vegetali
  lt: augalų veislės
  lv: augu šķirnes
  mt: varjetajiet tal-pjanti
  nl: plantenras
  pl: odmiany roślin
  pt: variedades vegetais
  ro: soiuri de plante, soiuri
  sk: odrody rastlín
  sl: sorte rastlin
  sv: växtsort
  see: seed, plant breeding, seedling, sowing

plant breeding:
  bg: селекция на растенията
  cs: šlechtění rostlin, šlechtění
  da: planteforædling
  de: Pflanzenzüchtung
  el: βελτίωση φυτών
  en: plant breeding
  es: mejora vegetal
  et: sordiaretus
  fi: kasvinjalostus, kasvinjalostuksen
  fr: sélection végétale
  ga: pórú plandaí
  hr: oplemenjivanje bilja
  hu: növénynemesítés
  it: miglioramento genetico vegetale, miglioramento genetico
  lt: augalų selekcija
  lv: augu selekcija
  mt: tnissil tal-pjanti
  nl: plantenveredeling
  pl: hodowla roślin
  pt: melhoramento de plantas
  ro: ameliorarea plantelor
  sk: šľachtenie rastlín
  sl: žlahtnjenje rastlin
  sv: växtförädling
  see: seed, plant variety, seedling, sowing

genetically modified organism:
  bg: ГМО, генетично модифицирани организми, генно модифициран
  cs: GMO, geneticky modifikované organismy, genetická modifikace
  da: GMO, genmodificerede organismer, gensplejset
  de: GVO, Gentechnik, gentechnisch verändert
  el: ΓΤΟ, γενετικά τροποποιημένοι οργανισμοί, μεταλλαγμένα, GMO
  en: GMO, genetically modified organism
  es: OMG, transgénicos, organismos modificados genéticamente
  et: GMO, geneetiliselt muundatud organismid, geenmuundatud
  fi: GMO, muuntogeeninen, geenimuunneltu, geenimuuntelu, muuntogeenisen, geenimuunnellun
  fr: OGM, organismes génétiquement modifiés
  ga: OGM, orgánaigh ghéinmhodhnaithe
  hr: GMO, genetski modificirani organizmi, genetska modifikacija
  hu: GMO, génmódosított szervezet, génmódosítás, génkezelt
  it: OGM, organismi geneticamente modificati
  lt: GMO, genetiškai modifikuoti organizmai
  lv: ĢMO, ģenētiski modificēti organismi
  mt: OĠM, organiżmi ġenetikament modifikati
  nl: ggo, genetisch gemodificeerde organismen, gentech, gmo, genetische modificatie
  pl: GMO, organizmy modyfikowane genetycznie, modyfikacja genetyczna, genetycznie modyfikowane
  pt: OGM, organismos geneticamente modificados, transgénicos
  ro: OMG, organisme modificate genetic
  sk: GMO, geneticky modifikované organizmy, genetická modifikácia
  sl: GSO, gensko spremenjeni organizmi, genska sprememba
  sv: GMO, genmodifierade organismer, genmodifierad
  see: seed, genetics
  see da: gensplejsning, genteknologi
  see de: Genmais, Gentechnikfrei
  see en: gene editing
  see fi: geenitekniikka
  see sv: genteknik

fertiliser:
  bg: тор, торове, торене, минерален тор
  cs: hnojivo, hnojiva, hnojení, hnojit
  da: gødning, gødskning, gødske, kunstgødning
  de: Dünger, Düngemittel, Düngung
  el: λίπασμα, λιπάσματα, λίπανση
  en: fertiliser, fertilizer
  es: fertilizante, ?abono
  et: väetis, väetised, väetamine, kunstväetis, väetamise
  fi: lannoite, lannoitus, lannoituksen
  fr: engrais, fertilisants
  ga: leasachán, leasacháin
  hr: gnojivo, gnojidba, gnojiti
  hu: műtrágya, trágya, termésnövelő, trágyázás, műtrágyázás, trágyázni
  it: fertilizzante, concime
  lt: trąšos, tręšimas
  lv: mēslojums, minerālmēsli, mēslošana
  mt: fertilizzant
  nl: meststof, kunstmest, bemesting
  pl: nawóz, nawozy, nawożenie, nawozić
  pt: fertilizante, adubo, adubação, fertilização
  ro: îngrășământ, îngrășăminte, îngrășăminte chimice, fertilizare
  sk: hnojivo, hnojivá, hnojenie, hnojiť
  sl: gnojilo, gnojila, gnojenje, gnojiti
  sv: gödsel, gödselmedel, konstgödsel, gödsla, gödsling, gödselspridning
  see: soil, nitrate, manure, slurry, nitrate vulnerable zone, soil analysis
  see de: Düngeverordnung
  see es: compost agrícola
  see fr: engrais azotés, compost agricole
  see lv: mēsli
  see nl: mestwet
  see pl: mocznik
  see ro: azotat de amoniu

nitrate:
  bg: нитрати
  cs: dusičnany
  da: nitrat
  de: Nitrat, Nitratbelastung
  el: νιτρικά, νιτρορύπανση
  en: nitrate
  es: nitratos
  et: nitraat, nitraadi
  fi: nitraatti
  fr: nitrates, pollution aux nitrates
  ga: níotráit
  hr: nitrati
  hu: nitrát
  it: nitrati
  lt: nitratai
  lv: nitrāti
  mt: nitrati
  nl: nitraat
  pl: azotany
  pt: nitratos
  ro: nitrați
  sk: dusičnany
  sl: nitrati
  sv: nitrat
  see: fertiliser, nitrogen, water quality, nitrate vulnerable zone, groundwater, phosphate, phosphorus
  see cs: nitrátová směrnice
  see da: kvælstofudledning
  see fi: ravinnekuormitus, ravinnekuormituksen
  see pl: saletra

nitrate vulnerable zone:
  bg: нитратно уязвими зони
  cs: zranitelné oblasti
  da: nitratfølsomme områder
  de: nitratbelastete Gebiete, rote Gebiete
  el: ζώνες ευπρόσβλητες στη νιτρορύπανση
  en: nitrate vulnerable zone
  es: zonas vulnerables a nitratos
  et: nitraaditundlik ala
  fi: nitraattiherkkä alue
  fr: zone vulnérable nitrates
  ga: crios leochaileach níotráite
  hr: područja ranjiva na nitrate
  hu: nitrátérzékeny terület
  it: zone vulnerabili ai nitrati
  lt: nitratų pažeidžiama zona
  lv: nitrātu jutīgā teritorija
  mt: żona vulnerabbli għan-nitrati
  nl: nitraatgevoelig gebied
  pl: obszary szczególnie narażone
  pt: zonas vulneráveis
  ro: zone vulnerabile la nitrați
  sk: zraniteľné oblasti
  sl: območja ranljiva za nitrate
  sv: nitratkänsliga områden
  see: nitrate, fertiliser, nitrogen

pesticide:
  bg: пестициди, продукти за растителна защита
  cs: pesticidy, přípravky na ochranu rostlin
  da: pesticider, sprøjtemidler, plantebeskyttelsesmidler, sprøjtegift
  de: Pestizide, Pflanzenschutzmittel, Spritzmittel
  el: φυτοφάρμακα, φυτοπροστατευτικά προϊόντα
  en: pesticide, plant protection product
  es: plaguicidas, productos fitosanitarios, pesticidas, fitosanitarios
  et: pestitsiidid, taimekaitsevahendid, taimemürk
  fi: torjunta-aineet, kasvinsuojeluaineet
  fr: pesticides, produits phytosanitaires, phytosanitaire
  ga: lotnaidicídí, táirgí cosanta plandaí, lotnaidicíd
  hr: pesticidi, sredstva za zaštitu bilja
  hu: növényvédő szer, peszticid, permetszer
  it: pesticidi, prodotti fitosanitari, fitofarmaci, fitosanitario
  lt: pesticidai, augalų apsaugos produktai
  lv: pesticīdi, augu aizsardzības līdzekļi
  mt: pestiċidi, prodotti għall-protezzjoni tal-pjanti, pestisidi
  nl: pesticiden, gewasbeschermingsmiddelen, bestrijdingsmiddelen, landbouwgif
  pl: pestycydy, środki ochrony roślin, środek ochrony roślin
  pt: pesticidas, produtos fitofarmacêuticos, fitofármacos, agrotóxicos
  ro: pesticide, produse de protecție a plantelor
  sk: pesticídy, prípravky na ochranu rastlín
  sl: pesticidi, fitofarmacevtska sredstva, FFS, škropivo
  sv: bekämpningsmedel, växtskyddsmedel, pesticider
  see: plant disease, herbicide, insecticide, glyphosate, hazardous substances, plant health, fungicide
  see bg: пръскане
  see cs: postřik
  see da: Roundup
  see hr: prskanje, zaprašivanje
  see hu: permetezés
  see lt: chemikalai laukams
  see pl: opryski
  see sk: postrek
  see sl: škropljenje
  see sv: besprutning

plant disease:
  bg: болести по растенията
  cs: choroby rostlin
  da: plantesygdomme
  de: Pflanzenkrankheiten
  el: ασθένειες φυτών, φυτοπαθολογία
  en: plant disease
  es: enfermedades de las plantas
  et: taimehaigused, taimehaigus
  fi: kasvitaudit
  fr: maladies des plantes
  ga: galair phlandaí
  hr: bolesti bilja, bolest biljaka
  hu: növénybetegség
  it: malattie delle piante, fitopatologia
  lt: augalų ligos
  lv: augu slimības
  mt: mard tal-pjanti
  nl: plantenziekten
  pl: choroby roślin
  pt: doenças das plantas
  ro: boli ale plantelor
  sk: choroby rastlín
  sl: bolezni rastlin, bolezen rastlin
  sv: växtsjukdomar
  see: pesticide, crop, plant pests, plant health, forest damage
  see en: blight
  see es: mildiu
  see fr: mildiou
  see it: peronospora
  see pt: míldio
  see ro: mană

plant pests:
  bg: вредители по растенията, вредители
  cs: škůdci rostlin, škůdci
  da: planteskadegørere
  de: Pflanzenschädlinge
  el: παράσιτα φυτών
  en: plant pests, crop pests
  es: plagas agrícolas, ?plagas
  et: taimekahjurid
  fi: kasvintuhoojat
  fr: ravageurs des cultures, parasites des cultures
  ga: lotnaidí plandaí
  hr: štetnici bilja, štetnici
  hu: növényi kártevők
  it: parassiti delle piante, organismi nocivi
  lt: augalų kenkėjai
  lv: augu kaitēkļi
  mt: pesti tal-pjanti
  nl: gewasplagen
  pl: szkodniki upraw, szkodniki
  pt: pragas agrícolas, ?pragas, ?praga
  ro: dăunători
  sk: škodcovia rastlín, škodcovia
  sl: škodljivci rastlin, škodljivci
  sv: växtskadegörare
  see: plant disease, pesticide, pest control, plant health

plant health:
  bg: здраве на растенията, растителна защита
  cs: rostlinolékařství
  da: plantesundhed
  de: Pflanzengesundheit, Pflanzenschutz
  el: φυτοϋγεία, φυτοπροστασία
  en: plant health, plant protection
  es: sanidad vegetal
  et: taimetervis, taimekaitse
  fi: kasvinterveys, kasvinterveyden
  fr: santé des végétaux
  ga: sláinte plandaí
  hr: biljno zdravstvo
  hu: növényegészségügy, növényvédelem, növényvédelmi
  it: salute delle piante
  lt: augalų sveikata, augalų apsauga
  lv: augu veselība, augu aizsardzība
  mt: saħħa tal-pjanti
  nl: plantgezondheid
  pl: zdrowie roślin
  pt: fitossanidade
  ro: sănătatea plantelor, fitosanitar
  sk: rastlinolekárstvo
  sl: zdravje rastlin
  sv: växtskydd
  see: plant disease, plant pests, pesticide, herbicide, glyphosate, insecticide, fungicide

irrigation:
  bg: напояване, поливане, напоителна система
  cs: zavlažování, závlahy, zavlažovat, zalévání
  da: vanding, markvanding, vandingsanlæg, kunstvanding
  de: Bewässerung, Beregnung, bewässern, Bewässerungsanlage
  el: άρδευση, πότισμα, αρδευτικό δίκτυο
  en: irrigation
  es: riego, regadío, regar
  et: niisutus, kastmine, niisutussüsteem, kastmise
  fi: kastelu, kastella, kastelujärjestelmä, sadetus, sadetuksen
  fr: irrigation, arrosage, irriguer, arroser, arrosage automatique
  ga: uisciú, uiscithe
  hr: navodnjavanje, zalijevanje, navodnjavati
  hu: öntözés, öntözni, öntözőrendszer, locsolás
  it: irrigazione, innaffiare, impianto di irrigazione
  lt: drėkinimas, laistymas
  lv: apūdeņošana, laistīšana
  mt: irrigazzjoni, tisqija
  nl: irrigatie, beregening, irrigeren, besproeien, sproeien
  pl: nawadnianie, irygacja, podlewanie, nawadniać, system nawadniający
  pt: rega, regadio, irrigação, aproveitamento hidroagrícola
  ro: irigații, irigare, irigație, udat, sistem de irigații
  sk: zavlažovanie, závlahy, polievanie, zavlažovať
  sl: namakanje, zalivanje, namakati
  sv: bevattning, bevattna, bevattningssystem, vattna
  see: crop, water consumption, drought, soil moisture
  see es: comunidad de regantes, bocas de riego
  see it: consorzio di bonifica
  see ro: picurare

soil:
  bg: почва, почвен, ?пръст
  cs: půda, pedologie, půdní, zemina
  da: jordbund, jordtype, jord, jordart
  de: Boden, Bodenart, Bodenkunde, Erdboden
  el: έδαφος, χώμα
  en: soil, soil type, soil science
  es: suelo, edafología, tipo de suelo
  et: muld, mullastik, mullad, pinnas
  fi: maaperä, maalaji, multa, maa-aines
  fr: sol agricole, pédologie, ?sol, type de sol, nature du sol
  ga: ithir, úir, cré
  hr: tlo, tla
  hu: talaj, földtípus, termőtalaj
  it: suolo, pedologia, tipo di suolo
  lt: dirvožemis, dirva, žemė
  lv: augsne
  mt: ħamrija
  nl: bodem, grondsoort, ?aarde, bodemkunde
  pl: gleba, gleby, ziemia uprawna, gleboznawstwo
  pt: solos, pedologia, ?solo, tipo de solo
  ro: pedologie, ?sol, soluri, tip de sol
  sk: pôda, pôdny, zemina
  sl: tla, ?prst, prst in tla, zemlja
  sv: jordart, jordmån, jord
  see: soil analysis, agricultural land, soil map, contaminated site, soil type, soil science
  see da: muldjord
  see en: topsoil
  see es: tierra vegetal
  see fr: terre végétale
  see hr: zemlja za sadnju
  see it: terriccio
  see pt: terra vegetal
  see ro: pământ vegetal
  see sv: markkartering, matjord

soil analysis:
  bg: почвен анализ, проба от почвата
  cs: rozbor půdy, vzorky půdy
  da: jordprøve, jordbundsanalyse
  de: Bodenprobe, Bodenanalyse
  el: ανάλυση εδάφους, εδαφολογική ανάλυση
  en: soil analysis, soil test, soil sample
  es: análisis de suelos, análisis de tierra
  et: mullaproov
  fi: maanäyte, viljavuustutkimus, viljavuustutkimuksen
  fr: analyse de sol
  ga: anailís ithreach, tástáil ithreach
  hr: analiza tla, uzorci tla
  hu: talajvizsgálat, talajvizsgálatok
  it: analisi del suolo, analisi del terreno
  lt: dirvožemio tyrimai
  lv: augsnes analīzes
  mt: analiżi tal-ħamrija
  nl: bodemonderzoek, grondmonster
  pl: badanie gleby, badanie gruntu, próbki gleby
  pt: análise de solos, análise de terras
  ro: analiza solului
  sk: rozbor pôdy, vzorky pôdy
  sl: analiza tal, vzorci tal
  sv: jordprov, jordanalys
  see: soil, soil fertility, soil quality, fertiliser, humus, organic matter
  see en: soil organic carbon
  see pl: pH gleby
  see ro: agrochimie

soil fertility:
  bg: плодородие на почвата
  cs: úrodnost půdy
  da: jordens frugtbarhed
  de: Bodenfruchtbarkeit
  el: γονιμότητα εδάφους
  en: soil fertility
  es: fertilidad del suelo
  et: mullaviljakus
  fi: maan viljavuus
  fr: fertilité des sols
  ga: torthúlacht ithreach
  hr: plodnost tla
  hu: talajtermékenység
  it: fertilità del suolo
  lt: dirvožemio derlingumas
  lv: augsnes auglība
  mt: fertilità tal-ħamrija
  nl: bodemvruchtbaarheid
  pl: żyzność gleby
  pt: fertilidade do solo
  ro: fertilitatea solului
  sk: úrodnosť pôdy
  sl: rodovitnost tal
  sv: markbördighet
  see: soil analysis, soil quality, humus

soil moisture:
  bg: почвена влага, влажност на почвата
  cs: půdní vlhkost, vlhkost půdy
  da: jordfugtighed
  de: Bodenfeuchte, Bodenfeuchtigkeit
  el: υγρασία εδάφους, εδαφική υγρασία
  en: soil moisture
  es: humedad del suelo
  et: mullaniiskus, mulla niiskus
  fi: maankosteus, maaperän kosteus, maankosteuden
  fr: humidité du sol
  ga: taise ithreach
  hr: vlažnost tla
  hu: talajnedvesség
  it: umidità del suolo
  lt: dirvožemio drėgmė
  lv: augsnes mitrums
  mt: umdità tal-ħamrija
  nl: bodemvocht, bodemvochtigheid
  pl: wilgotność gleby
  pt: humidade do solo
  ro: umiditatea solului
  sk: pôdna vlhkosť, vlhkosť pôdy
  sl: vlažnost tal, vsebnost vode v tleh
  sv: markfuktighet, markfukt
  see: soil, drought, irrigation

soil erosion:
  bg: ерозия на почвата, ерозия
  cs: eroze půdy, eroze
  da: jorderosion, erosion
  de: Bodenerosion, Erosion
  el: διάβρωση του εδάφους
  en: soil erosion
  es: erosión del suelo
  et: mullaerosioon
  fi: maaperän eroosio, eroosio
  fr: érosion des sols, érosion
  ga: creimeadh ithreach
  hr: erozija tla, erozija
  hu: talajerózió, erózió
  it: erosione del suolo
  lt: dirvožemio erozija
  lv: augsnes erozija
  mt: erożjoni tal-ħamrija
  nl: bodemerosie, erosie
  pl: erozja gleby, erozja
  pt: erosão do solo
  ro: eroziunea solului
  sk: erózia pôdy, erózia, erózií
  sl: erozija tal, erozija
  sv: jorderosion, markerosion, erosion
  see: soil, desertification, drought, land degradation
  see cs: protierozní ochrana

precision farming:
  bg: прецизно земеделие, дигитално земеделие
  cs: precizní zemědělství, chytré zemědělství, přesné zemědělství
  da: præcisionslandbrug, digitalt landbrug
  de: Präzisionslandwirtschaft, Precision Farming, Smart Farming, digitale Landwirtschaft, Landwirtschaft 4.0
  el: ?γεωργία ακριβείας, ευφυής γεωργία, έξυπνη γεωργία
  en: precision farming, smart farming, digital agriculture, agritech, agtech, precision agriculture
  es: agricultura de precisión, agricultura digital, agrotecnología, agricultura inteligente, smart farming, agrotech
  et: täppispõllumajandus, nutikas põllumajandus, täppisviljelus
  fi: täsmäviljely, älymaatalous, älykäs maatalous, älymaatalouden
  fr: agriculture de précision, agriculture numérique, agritech, agriculture connectée, smart farming, agtech
  ga: feirmeoireacht bheacht, feirmeoireacht chliste
  hr: precizna poljoprivreda, digitalna poljoprivreda
  hu: precíziós gazdálkodás, digitális agrárium, precíziós mezőgazdaság, okos mezőgazdaság
  it: agricoltura di precisione, agricoltura 4.0, smart farming, agritech, agricoltura digitale
  lt: tikslusis ūkininkavimas, išmanusis ūkininkavimas, tikslioji žemdirbystė
  lv: precīzā lauksaimniecība, viedā lauksaimniecība
  mt: biedja ta' preċiżjoni
  nl: precisielandbouw, slimme landbouw, smart farming
  pl: rolnictwo precyzyjne, rolnictwo cyfrowe, inteligentne rolnictwo
  pt: agricultura de precisão, agricultura digital, agricultura inteligente, agritech, smart farming
  ro: agricultură de precizie, agricultură digitală, agricultură inteligentă, smart farming
  sk: presné poľnohospodárstvo, inteligentné poľnohospodárstvo, smart farming
  sl: precizno kmetijstvo, pametno kmetovanje
  sv: precisionsjordbruk, precisionsodling, smart lantbruk
  see: farm management software, agricultural machinery, ISOBUS, crop monitoring
  broader: agriculture

farm management software:
  bg: софтуер за земеделие, управление на ферма, приложение за фермери
  cs: software pro zemědělce, aplikace pro zemědělce
  da: landbrugssoftware, markprogram, markstyring
  de: Farmmanagement, Ackerschlagkartei, Agrarsoftware, Hofsoftware, Schlagkartei
  el: λογισμικό διαχείρισης αγροκτήματος, λογισμικό γεωργίας, αγροτικό λογισμικό
  en: farm management software, FMIS, field records, farm software, farm app
  es: software agrícola, cuaderno de campo digital, gestión agrícola, cuaderno de explotación, programa agrícola
  et: põlluraamat, põllumajandustarkvara, farmitarkvara, põlluraamatu
  fi: maatilan hallintaohjelma, lohkokirjanpito, lohkokirjanpidon
  fr: logiciel de gestion agricole, gestion parcellaire, logiciel agricole, cahier de culture
  ga: bogearraí bainistíochta feirme
  hr: softver za poljoprivredu, upravljanje farmom, aplikacija za poljoprivrednike
  hu: gazdálkodási napló, mezőgazdasági szoftver
  it: quaderno di campagna, software agricolo, gestionale agricolo, software per agricoltura
  lt: ūkio valdymo programa, pasėlių žurnalas, ūkininko programa, ūkio programa
  lv: saimniecības pārvaldības programma, lauku vēsture, lauku saimniecības programma
  mt: softwer għall-ġestjoni tal-irziezet
  nl: bedrijfsmanagementsysteem landbouw, perceelsregistratie, landbouwsoftware
  pl: program dla rolników, ewidencja zabiegów, aplikacja dla rolnika, program rolniczy
  pt: caderno de campo, software agrícola, gestão agrícola, programa agrícola
  ro: software agricol, management fermă, program pentru ferme, registru agricol fermă
  sk: softvér pre farmárov, aplikácia pre farmárov
  sl: program za vodenje kmetije, evidenca del na kmetiji, aplikacija za kmete
  sv: växtodlingsprogram, lantbruksprogram
  see: precision farming, farm, herd book
  broader: business software
  see cs: evidence pozemků
  see fi: viljelysuunnittelu
  see sk: evidencia pozemkov

agricultural machinery:
  bg: земеделска техника, селскостопански машини, земеделски машини
  cs: zemědělské stroje, zemědělská technika
  da: landbrugsmaskiner
  de: Landmaschinen, Landtechnik
  el: γεωργικά μηχανήματα, αγροτικά μηχανήματα
  en: agricultural machinery, farm machinery, farm equipment
  es: maquinaria agrícola, aperos, máquinas agrícolas
  et: põllumajandusmasinad, põllutöömasin
  fi: maatalouskoneet
  fr: machines agricoles, matériel agricole, engins agricoles
  ga: innealra talmhaíochta, meaisíní feirme
  hr: poljoprivredni strojevi, poljoprivredna mehanizacija, poljoprivredni stroj
  hu: mezőgazdasági gép, mezőgép
  it: macchine agricole, mezzi agricoli, macchinari agricoli
  lt: žemės ūkio technika, padargai
  lv: lauksaimniecības tehnika, lauksaimniecības mašīnas
  mt: makkinarju agrikolu
  nl: landbouwmachines, landbouwvoertuig
  pl: maszyny rolnicze
  pt: máquinas agrícolas, alfaias agrícolas
  ro: utilaje agricole, mașini agricole
  sk: poľnohospodárske stroje, poľnohospodárska technika
  sl: kmetijska mehanizacija, kmetijski stroji
  sv: lantbruksmaskiner, jordbruksmaskiner
  see: farm, precision farming, tractor, combine harvester, ISOBUS
  see da: maskinstation
  see et: niiduk
  see lv: pļaujmašīna

ISOBUS:
  bg: ISOBUS
  cs: ISOBUS
  da: ISOBUS
  de: ISOBUS
  el: ISOBUS
  en: ISOBUS
  es: ISOBUS
  et: ISOBUS
  fi: ISOBUS
  fr: ISOBUS
  ga: ISOBUS
  hr: ISOBUS
  hu: ISOBUS
  it: ISOBUS
  lt: ISOBUS
  lv: ISOBUS
  mt: ISOBUS
  nl: ISOBUS
  pl: ISOBUS
  pt: ISOBUS
  ro: ISOBUS
  sk: ISOBUS
  sl: ISOBUS
  sv: ISOBUS
  see: agricultural machinery, precision farming

tractor:
  bg: трактор
  cs: traktor
  da: traktor
  de: Traktor, Trecker, ?Schlepper
  el: τρακτέρ, ελκυστήρας
  en: tractor
  es: tractor
  et: traktor
  fi: traktori
  fr: tracteur
  ga: tarracóir, tarracóirí, tarracóra
  hr: traktor
  hu: traktor
  it: trattore, trattori
  lt: traktorius
  lv: traktors
  mt: trakter, trakters, tractor
  nl: tractor, ?trekker, traktor
  pl: ciągnik rolniczy, traktor, ciągnik
  pt: trator
  ro: tractor, tractoare
  sk: traktor
  sl: traktor, traktorji
  sv: traktor, traktorer
  see: agricultural machinery, combine harvester
  broader: agricultural machinery

combine harvester:
  bg: комбайн
  cs: kombajn
  da: mejetærsker
  de: Mähdrescher
  el: θεριστική μηχανή
  en: combine harvester
  es: cosechadora
  et: kombain
  fi: leikkuupuimuri, puimuri
  fr: moissonneuse-batteuse
  ga: comhbhuainteoir
  hr: kombajn
  hu: kombájn
  it: mietitrebbia
  lt: kombainas
  lv: kombains
  mt: magna tal-ħsad
  nl: maaidorser
  pl: kombajn
  pt: ceifeira-debulhadora
  ro: combină agricolă, combine
  sk: kombajn
  sl: kombajn
  sv: skördetröska, tröska
  see: agricultural machinery, harvest, tractor
  broader: agricultural machinery

livestock:
  bg: животновъдство, селскостопански животни, добитък, отглеждане на животни, добитъци
  cs: živočišná výroba, hospodářská zvířata, chov zvířat, chov, dobytek
  da: husdyr, husdyrproduktion, husdyrhold, dyrehold, kreaturer
  de: Viehhaltung, Nutztiere, Vieh, Tierhaltung, Viehzucht
  el: κτηνοτροφία, ζωικό κεφάλαιο, παραγωγικά ζώα, ζωική παραγωγή
  en: livestock, farm animals, animal husbandry, animal farming, livestock farming
  es: ganadería, ganado, animales de granja, ganadero, explotación ganadera, reses
  et: loomakasvatus, põllumajandusloomad, kariloomad, loomapidamine, farmiloomad, loomapidamise
  fi: kotieläintuotanto, tuotantoeläimet, karjatalous, karja, kotieläimet, kotieläin, kotieläintuotannon
  fr: élevage, bétail, animaux d'élevage, cheptel, animaux de ferme
  ga: beostoc, ainmhithe feirme, ainmhí feirme
  hr: stočarstvo, stoka, domaće životinje, uzgoj stoke
  hu: állattenyésztés, haszonállat, állatállomány, jószág, állattartás, haszonállatok
  it: zootecnia, allevamento, bestiame, animali da allevamento
  lt: gyvulininkystė, ūkiniai gyvūnai, gyvuliai
  lv: lopkopība, lauksaimniecības dzīvnieki, mājlopi, lopi, mājdzīvnieki fermā
  mt: bhejjem, trobbija tal-annimali, annimali tal-irziezet
  nl: veeteelt, veehouderij, vee, landbouwhuisdieren, veestapel
  pl: hodowla zwierząt, zwierzęta gospodarskie, inwentarz żywy, hodowla, zwierzęta hodowlane
  pt: pecuária, gado, animais de criação, criação de gado, pecuário, efetivo pecuário
  ro: zootehnie, creșterea animalelor, efective de animale, animale de fermă, șeptel
  sk: živočíšna výroba, hospodárske zvieratá, chov zvierat, chov, dobytok, dobytku
  sl: živinoreja, rejne živali, živina, reja
  sv: djurhållning, boskap, lantbruksdjur, kreatur, djurbesättning, djuruppfödning
  see: cattle, pigs, poultry, animal feed
  broader: agriculture
  see bg: животновъд
  see cs: chovatel
  see fr: éleveur
  see hr: stočar
  see hu: állattartó
  see nl: veehouder, veeboer
  see pl: hodowca
  see pt: criador de gado
  see ro: crescător de animale
  see sk: chovateľ
  see sl: rejec, rejca
  see sv: uppfödare

cattle:
  bg: говеда, крави
  cs: skot, krávy, hovězí dobytek
  da: kvæg, køer, ko, kvægbrug
  de: Rinder, Kühe, Rinderhaltung, Rinderbestand
  el: βοοειδή, αγελάδες
  en: cattle, cows, bovine, cattle farming
  es: ganado bovino, ganado vacuno, vacas, bovino, vacuno
  et: veised, lehmad, veis, veisekasvatus
  fi: nautakarja, nautaeläimet, lehmät, nauta
  fr: bovins, vaches, bœuf, élevage bovin
  ga: eallach, beithígh, bó, ba
  hr: goveda, krave
  hu: szarvasmarha, tehén, marha
  it: bovini, mucche, vacche, allevamento bovino
  lt: galvijai, karvės
  lv: liellopi, govis, govju
  mt: bhejjem tal-ifrat, baqar, baqra
  nl: runderen, rundvee, koeien, koe
  pl: bydło, krowy, krów
  pt: bovinos, gado bovino, vacas, bois
  ro: bovine, vaci, vite
  sk: hovädzí dobytok, kravy
  sl: govedo, krave
  sv: nötkreatur, kor, ko, nöt
  see: livestock, dairy cow, calf, beef, milk, meat, bull, dairy farm
  broader: livestock
  see ga: laofheoil
  see hu: tehenészeti

milk:
  bg: мляко, прясно мляко
  cs: mléko, mlíko
  da: mælk
  de: Milch
  el: γάλα, γάλακτος
  en: milk
  es: leche
  et: piim
  fi: maito, maidon
  fr: lait
  ga: bainne
  hr: mlijeko
  hu: tej
  it: latte
  lt: pienas
  lv: piens
  mt: ħalib
  nl: melk
  pl: mleko
  pt: leite
  ro: lapte
  sk: mlieko
  sl: mleko
  sv: mjölk
  see: dairy products, dairy cow, dairy plant, cattle, food, cheese, yoghurt, butter
  see bg: кашкавал
  see el: φέτα
  see es: lechería
  see et: piimandus, kohupiim, piimatööstus
  see lt: varškė
  see lv: biezpiens
  see mt: ġbejniet
  see pl: mleczarstwo
  broader: dairy products

dairy products:
  bg: млечни продукти, млечен
  cs: mléčné výrobky
  da: mejeriprodukter
  de: Milchprodukte, Molkereiprodukte
  el: γαλακτοκομικά
  en: dairy products, dairy
  es: productos lácteos, lácteos
  et: piimatooted
  fi: maitotuotteet
  fr: produits laitiers, laitier
  ga: táirgí déiríochta, déiríocht
  hr: mliječni proizvodi
  hu: tejtermék, tejtermékek
  it: prodotti lattiero-caseari, latticini
  lt: pieno produktai
  lv: piena produkti
  mt: prodotti tal-ħalib
  nl: zuivel, zuivelproducten
  pl: nabiał, produkty mleczne
  pt: laticínios, lacticínios
  ro: produse lactate, ?lactate
  sk: mliečne výrobky
  sl: mlečni izdelki
  sv: mejeriprodukter
  see: milk, cheese, butter, dairy plant, yoghurt, cheese dairy
  broader: food

pigs:
  bg: свине, свиневъдство, прасе
  cs: prasata, chov prasat, prase, vepřín
  da: svin, grise, svineproduktion
  de: Schweine, Schweinehaltung, Schweinemast, Schweinebestand
  el: χοίροι, χοιροτροφία, γουρούνι
  en: pigs, swine, pig farming
  es: porcino, cerdos, ganado porcino
  et: sead, seakasvatus, siga
  fi: siat, sikatalous, sika, possu, sikatalouden, sian
  fr: porcs, élevage porcin, cochon, porcin
  ga: muca, muicíneacht, muc
  hr: svinje, svinjogojstvo, prasci
  hu: sertés, sertéstenyésztés, disznó
  it: suini, maiali, suinicoltura
  lt: kiaulės, kiaulininkystė
  lv: cūkas, cūkkopība
  mt: ħnieżer, ħanżir, majjal
  nl: varkens, varkenshouderij, varken
  pl: świnie, trzoda chlewna, trzoda
  pt: suínos, porcos, suinicultura
  ro: porci, porcine
  sk: ošípané, chov ošípaných, prasatá, prasa, bravčové farmy
  sl: prašiči, prašičereja, pujsi, svinja
  sv: grisar, svin, svinuppfödning
  see: livestock, pork, piglet, swine fever, meat, animal disease
  see es: cochinillo
  see fr: truie
  see ga: bagún, bagúin
  see it: scrofa
  broader: livestock

poultry:
  bg: птици за угояване, птицевъдство, домашни птици
  cs: drůbež
  da: fjerkræ
  de: Geflügel, Geflügelhaltung
  el: πουλερικά, πτηνοτροφία
  en: poultry, poultry farming
  es: aves de corral, avicultura, avícola
  et: kodulinnud, linnukasvatus
  fi: siipikarja
  fr: volailles, aviculture
  ga: éanlaith chlóis
  hr: perad
  hu: baromfi
  it: pollame, avicoltura
  lt: paukštininkystė, naminiai paukščiai
  lv: mājputni, putnkopība
  mt: tjur tal-irziezet
  nl: pluimvee, pluimveehouderij
  pl: drób, drobiarstwo, fermy drobiu
  pt: aves de capoeira, avicultura
  ro: păsări de curte
  sk: hydina
  sl: perutnina
  sv: fjäderfä
  see: livestock, chicken, egg, meat, turkey bird, rabbit
  see bg: пилешко
  see de: Hennen
  see en: turkey farming
  see hr: piletina
  see lt: vištiena
  broader: livestock

sheep and goats:
  bg: овце и кози
  cs: ovce a kozy
  da: får og geder
  de: Schafe und Ziegen, kleine Wiederkäuer
  el: αιγοπρόβατα
  en: sheep and goats, small ruminants
  es: ovino y caprino, pequeños rumiantes
  et: lambad ja kitsed
  fi: lampaat ja vuohet
  fr: ovins et caprins, petits ruminants
  ga: caoirigh agus gabhair
  hr: ovce i koze
  hu: kiskérődzők
  it: ovicaprini
  lt: avys ir ožkos
  lv: aitas un kazas
  mt: nagħaġ u mogħoż
  nl: schapen en geiten
  pl: owce i kozy
  pt: ovinos e caprinos
  ro: ovine și caprine
  sk: ovce a kozy
  sl: drobnica
  sv: får och getter
  see: livestock, sheep, goat, lamb, pasture, lamb meat
  broader: livestock
  see cs: ovčín
  see en: ewe
  see lt: aviena
  see lv: kazkopība
  see sk: salaš
  see sv: fårfarm, baggar

horse:
  bg: кон, коне, конен, конни
  cs: kůň, koně, koňský
  da: hest
  de: Pferd, Pferde
  el: άλογο, άλογα, ιπποειδή, ίππος
  en: horse, horses
  es: caballo, caballos, equino
  et: hobune, hobused
  fi: hevonen, hevoset, heppa
  fr: cheval, chevaux, équidés, équin
  ga: capall, capaill, each
  hr: konj, konji
  hu: ló, lovak
  it: cavallo, cavalli, equini
  lt: arklys, arkliai, žirgai
  lv: zirgs, zirgi
  mt: żiemel, żwiemel
  nl: paard, paarden
  pl: koń, konie, koniem
  pt: cavalo, cavalos, equinos
  ro: cal, cai, cabaline
  sk: kôň, kone, konský
  sl: konj, konji
  sv: häst, hästar
  see: livestock, horse riding, riding school, sport
  see da: pony
  see de: Pony
  see en: pony
  see es: yegua, ecuestre
  see et: ratsatalu
  see fi: poni
  see hr: konjički, kobila
  see hu: póni, lovas
  see it: equestre, ippica
  see lt: žirgynas
  see lv: zirgaudzētava, staļļi
  see nl: pony
  see pt: hípico, equestre, égua
  see ro: ecvestru, iapă
  see sl: konjeništvo
  see sv: ridhus, ponny

beekeeping:
  bg: пчеларство, пчелар
  cs: včelařství, včelař
  da: biavl
  de: Imkerei, Imker
  el: μελισσοκομία
  en: beekeeping, beekeeper, apiculture
  es: apicultura, apicultor
  et: mesindus, mesinik
  fi: mehiläistarhaus, mehiläishoitaja, mehiläistarhauksen
  fr: apiculture, apiculteur
  ga: beachaireacht, beachaire
  hr: pčelarstvo, pčelar
  hu: méhészet, méhészeti
  it: apicoltura, apicoltore
  lt: bitininkystė, bitininkas
  lv: biškopība, bitenieks
  mt: trobbija tan-naħal
  nl: bijenteelt, imkerij, imker
  pl: pszczelarstwo
  pt: apicultura, apicultor
  ro: apicultură, apicultor
  sk: včelárstvo, včelár
  sl: čebelarstvo, čebelar
  sv: biodling, biodlare
  see: bee, honey, beehive, agriculture, insects, apiary, bee colony

animal feed:
  bg: фураж, храна за животни
  cs: krmivo, krmiva, krmení
  da: foder, dyrefoder
  de: Futtermittel, Tierfutter, Viehfutter, Futter
  el: ζωοτροφές
  en: animal feed, fodder, feedstuff
  es: piensos, alimentación animal, forraje
  et: sööt, loomasööt, söödad, loomasööda
  fi: rehu, eläinten rehu
  fr: alimentation animale, fourrage, aliments pour animaux, aliment bétail
  ga: beatha ainmhithe, fodar
  hr: stočna hrana, krmivo, hrana za životinje
  hu: takarmány, táp
  it: mangimi, foraggio
  lt: pašarai
  lv: lopbarība, dzīvnieku barība, barība dzīvniekiem
  mt: għalf tal-annimali, għalf
  nl: diervoeder, veevoer, ?voer
  pl: pasza, pasze
  pt: alimentos para animais, ração, forragem, rações, forragens
  ro: furaje, hrană pentru animale, nutreț
  sk: krmivo, krmivá, kŕmenie
  sl: krma, krmila, krmila za živali, hrana za živali
  sv: foder, djurfoder, fodermedel
  see: livestock, hay, silage, fodder crops, pet food, dog food, cat food
  see cs: granule
  see en: feed additives
  see fi: koiranruoan, kissanruoan
  see sk: granule

pet food:
  bg: храна за домашни любимци
  cs: krmivo pro domácí mazlíčky
  da: kæledyrsfoder
  de: Heimtierfutter, Tiernahrung
  el: τροφή για κατοικίδια
  en: pet food
  es: comida para mascotas
  et: lemmikloomatoit
  fi: lemmikkiruoka
  fr: aliments pour animaux de compagnie
  ga: bia peataí
  hr: hrana za kućne ljubimce
  hu: állateledel
  it: cibo per animali domestici
  lt: gyvūnų augintinių ėdalas
  lv: mājdzīvnieku barība
  mt: ikel għall-annimali domestiċi
  nl: huisdiervoeding
  pl: karma, karma dla zwierząt
  pt: comida para animais de estimação
  ro: hrană pentru animale de companie
  sk: krmivo pre domáce zvieratá
  sl: hrana za hišne ljubljenčke
  sv: sällskapsdjursfoder
  see: animal feed, pet, hay, silage
  broader: animal feed

pasture:
  bg: пасища, пасище
  cs: pastvina, pastva, pastev
  da: græsareal, græsning
  de: Weideland, ?Weide
  el: βοσκότοπος, βοσκή
  en: pasture, grazing land
  es: pastos, pastizal
  et: karjamaa
  fi: laidun
  fr: pâturage, herbages, pâture
  ga: féarach, páirc féaraigh
  hr: pašnjak, pašnjaci
  hu: legelő
  it: pascolo
  lt: ganyklos
  lv: ganības
  mt: mergħat
  nl: weiland, weide
  pl: pastwisko
  pt: pastagem, pastagens, ?pasto
  ro: pășune, izlaz
  sk: pasienky, pasienok, pastva
  sl: pašnik
  sv: betesmark, bete
  see: livestock, grassland, meadow, grazing, agricultural land, hay, alpine pasture
  see es: dehesa
  see pt: montado
  broader: agricultural land

grassland:
  bg: тревни площи
  cs: travní porosty
  da: græsland
  de: Grünland, Grasland
  el: λειμώνες
  en: grassland
  es: pradera
  et: rohumaa
  fi: nurmi
  fr: prairie
  ga: féarthalamh
  hr: travnjak
  hu: gyep
  it: prateria, prati
  lt: pievos
  lv: zālāji
  mt: art tal-ħaxix
  nl: grasland
  pl: użytki zielone
  pt: prado
  ro: pajiște
  sk: trávne porasty
  sl: travinje
  sv: gräsmark
  see: pasture, meadow, permanent grassland, hay, grazing

animal disease:
  bg: болести по животните
  cs: nákazy zvířat
  da: husdyrsygdomme, dyresygdom
  de: Tierseuchen, Tierkrankheiten
  el: νόσοι των ζώων
  en: animal disease, animal health
  es: sanidad animal, enfermedades animales
  et: loomataudid, loomataud
  fi: eläintaudit, eläintauti
  fr: maladies animales, santé animale, épizootie
  ga: galair ainmhithe
  hr: bolesti životinja
  hu: állatbetegség, állatjárvány
  it: malattie animali, sanità animale
  lt: gyvūnų ligos
  lv: dzīvnieku slimības
  mt: mard tal-annimali
  nl: dierziekten, veeziekte
  pl: choroby zwierząt
  pt: doenças dos animais, saúde animal
  ro: boli ale animalelor, boală la animale
  sk: choroby zvierat
  sl: bolezni živali
  sv: djursjukdomar
  see: livestock, veterinary medicine, bird flu, swine fever, African swine fever, foot-and-mouth disease, rabies, bluetongue
  see el: ευλογιά προβάτων
  see es: tuberculosis bovina
  see it: brucellosi
  see pt: brucelose

animal identification:
  bg: идентификация на животните, регистър на животните
  cs: označování zvířat, evidence zvířat
  da: dyreregister, mærkning af dyr, dyreregistre
  de: Tierkennzeichnung, Viehdatenbank
  el: σήμανση ζώων, μητρώο ζώων
  en: animal identification, animal register
  es: identificación animal, registro de animales
  et: loomade register
  fi: eläinten merkintä, eläinrekisteri
  fr: identification animale
  ga: sainaithint ainmhithe, clibeáil ainmhithe
  hr: označavanje životinja, registar životinja
  hu: állatazonosítás, ENAR
  it: identificazione animale, anagrafe zootecnica, BDN
  lt: gyvūnų ženklinimas, ūkinių gyvūnų registras
  lv: dzīvnieku reģistrs, dzīvnieku apzīmēšana
  mt: identifikazzjoni tal-annimali
  nl: identificatie en registratie dieren
  pl: identyfikacja zwierząt, rejestr zwierząt
  pt: identificação animal, registo animal, SNIRA
  ro: identificarea animalelor
  sk: označovanie zvierat, centrálna evidencia hospodárskych zvierat
  sl: označevanje živali, register živali
  sv: djurregister, märkning av djur
  see: livestock, traceability, ear tag
  see bg: чип за куче, чипиране
  see cs: čipování psů
  see de: HIT-Datenbank
  see el: τσιπ ζώων
  see en: pet microchip, livestock passport
  see es: microchip animal
  see et: loomade kiibistamine, mikrokiip loomale, loomade kiibistamise
  see fr: puce électronique animale, I-CAD
  see ga: micrishlis ainmhí
  see hr: čipiranje pasa
  see it: microchip animali
  see lt: gyvūnų čipavimas, mikroschema gyvūnui
  see lv: dzīvnieku čipēšana
  see mt: mikroċippa tal-annimali
  see pl: czip dla psa, kolczykowanie
  see pt: microchip animal
  see ro: pașaport animal
  see sk: čipovanie psov
  see sl: čipiranje psov

ear tag:
  bg: ушни марки
  cs: ušní známky, ušních známek
  da: øremærker
  de: Ohrmarken
  el: ενώτια
  en: ear tags
  es: crotales
  et: kõrvamärgid
  fi: korvamerkki
  fr: boucles auriculaires
  ga: clib chluaise
  hr: ušne markice
  hu: füljelző
  it: marche auricolari, marca auricolare
  lt: ausų įsagai
  lv: krotālijas
  mt: tikketti tal-widnejn
  nl: oormerken
  pl: kolczyki dla bydła
  pt: marcas auriculares, brinco auricular
  ro: crotalii
  sk: ušné značky, ušných značiek
  sl: ušesne znamke
  sv: öronmärken
  see: animal identification, livestock
  broader: animal identification

meat:
  bg: месо, месни продукти
  cs: maso, masné výrobky
  da: kød, kødprodukter
  de: Fleisch
  el: κρέας, κρεατικά
  en: meat
  es: carne, productos cárnicos, cárnico
  et: liha, lihatooted
  fi: liha, lihatuotteet
  fr: viande
  ga: feoil, feola
  hr: meso, mesni proizvodi
  hu: hús, húskészítmény
  it: carne
  lt: mėsa, mėsos produktai
  lv: gaļa, gaļas produkti
  mt: laħam, laħma
  nl: vlees
  pl: mięso
  pt: carne
  ro: carne, cărnuri
  sk: mäso, mäsové výrobky
  sl: meso, mesni izdelki
  sv: kött
  see: food, slaughterhouse, butcher, sausage, livestock, ham, cured meats, pork
  see bg: пилешко месо
  see cs: kuřecí
  see et: lihatööstus
  see fr: steak
  see it: salame
  see pt: chouriço
  see sk: kuracie
  see sl: piščanec
  broader: food

food:
  bg: храна, храни, хранителни продукти, хранителен, ядене, хранителни стоки, хранителни
  cs: potraviny, potravina, jídlo, strava, potravinářský, jídel
  da: fødevarer, mad, madvarer, dagligvarer
  de: Lebensmittel, Nahrungsmittel, ?Essen, Nahrung, ?Speisen
  el: τρόφιμα, φαγητό, φαΐ, τροφή
  en: food, foodstuffs, groceries, food products
  es: alimentos, comida, alimentación, alimentario, productos alimenticios, comestibles
  et: toit, toiduained, toidukaubad, toidud, söök, toitu
  fi: ruoka, elintarvikkeet, ruokatavara, ravinto, ruoan, ravinnon
  fr: alimentation, aliments, denrées alimentaires, nourriture, produits alimentaires, alimentaire
  ga: bia, bianna, earraí grósaeireachta
  hr: hrana, namirnice, prehrambeni proizvodi, prehrambeni, jelo, živežne namirnice
  hu: élelmiszer, étel, ennivaló
  it: alimenti, cibo, generi alimentari, prodotti alimentari
  lt: maistas, maisto produktai, valgis
  lv: pārtika, pārtikas produkti, ēdiens
  mt: ikel, prodotti tal-ikel, ikliet
  nl: voedsel, levensmiddelen, voedingsmiddelen, ?eten, voedingswaren
  pl: żywność, produkty spożywcze, jedzenie, spożywczy, artykuły spożywcze
  pt: alimentos, comida, géneros alimentícios, alimentação, produtos alimentares
  ro: alimente, mâncare, produse alimentare, alimentar, mâncăruri, hrană
  sk: potravina, jedlo, strava, potravinový, jediel
  sl: živila, hrana, živilo, jedi, prehrambeni, živilski
  sv: livsmedel, mat, matvaror
  see: nutrition, food safety, food industry
  see da: måltider
  see et: söögikoht
  see fi: syödä
  see fr: manger
  see ga: béilí, béile
  see hu: enni
  see it: mangiare
  see lv: ēst
  see nl: maaltijden
  see sv: måltider

food safety:
  bg: безопасност на храните, опасни храни
  cs: bezpečnost potravin, nebezpečné potraviny
  da: fødevaresikkerhed
  de: Lebensmittelsicherheit
  el: ασφάλεια τροφίμων, υγιεινή τροφίμων
  en: food safety
  es: seguridad alimentaria, seguridad de los alimentos
  et: toiduohutus, toidu ohutus
  fi: elintarviketurvallisuus, elintarviketurvallisuuden
  fr: sécurité sanitaire des aliments, sécurité des aliments, hygiène alimentaire
  ga: sábháilteacht bia, sláinteachas bia
  hr: sigurnost hrane
  hu: élelmiszer-biztonság
  it: sicurezza alimentare, igiene degli alimenti
  lt: maisto sauga, maisto saugumas
  lv: pārtikas nekaitīgums, pārtikas drošums
  mt: sigurtà tal-ikel, sikurezza tal-ikel, iġjene tal-ikel
  nl: voedselveiligheid
  pl: bezpieczeństwo żywności
  pt: segurança alimentar, higiene alimentar
  ro: siguranța alimentelor, siguranță alimentară
  sk: bezpečnosť potravín
  sl: varnost živil, varnost hrane
  sv: livsmedelssäkerhet, säker mat
  see: food, food inspection, food recall, food poisoning, product safety, salmonella
  see el: ΕΦΕΤ
  see es: AESAN
  see ga: FSAI
  see hr: pokvarena hrana
  see lt: VMVT
  see lv: PVD
  see pl: skażona żywność
  see ro: ANSVSA
  see sl: pokvarjena hrana

food recall:
  bg: изтегляне на храни
  cs: stažení potravin z trhu
  da: tilbagekaldelse af fødevarer
  de: Lebensmittelwarnung, Lebensmittelrückruf
  el: ανάκληση τροφίμων
  en: food recall, food alert
  es: alerta alimentaria, retirada de alimentos
  et: toidu tagasikutsumine
  fi: elintarvikkeiden takaisinveto
  fr: rappel de produits alimentaires, rappel alimentaire
  ga: aisghairm bia
  hr: opoziv hrane
  hu: élelmiszer-visszahívás
  it: richiamo alimentare, allerta alimentare, ritiro alimenti
  lt: maisto produktų atšaukimas
  lv: pārtikas atsaukšana
  mt: irtirar tal-ikel
  nl: terugroepactie voedsel
  pl: wycofanie żywności
  pt: alerta alimentar, retirada de alimentos
  ro: alerte alimentare, retragere produse alimentare
  sk: stiahnutie potravín z trhu
  sl: odpoklic živil
  sv: återkallelse av livsmedel
  see: food safety, product safety, food poisoning, salmonella
  broader: product recall

food inspection:
  bg: контрол на храните, проверки на заведения
  cs: potravinářská inspekce, kontrola potravin, hygienická kontrola
  da: fødevarekontrol, smileyordning, kontrolrapport, smileyrapport
  de: Lebensmittelkontrolle, Lebensmittelüberwachung, Hygieneampel, Hygienekontrolle
  el: έλεγχος τροφίμων, υγειονομικός έλεγχος, υγειονομικές επιθεωρήσεις
  en: food inspection, food hygiene rating, restaurant inspection, food inspector, hygiene inspection
  es: control de alimentos, inspección sanitaria, inspección de alimentos, inspección de sanidad, control sanitario restaurantes
  et: toidukontroll, toidujärelevalve
  fi: elintarvikevalvonta, Oiva, Oiva-raportti, elintarviketarkastaja
  fr: contrôle sanitaire des aliments, inspection alimentaire, Alim'confiance, contrôle d'hygiène, contrôle sanitaire restaurant
  ga: cigireacht bia, iniúchadh bia
  hr: kontrola hrane, sanitarna inspekcija, sanitarni inspektor
  hu: élelmiszer-ellenőrzés, élelmiszerbiztonsági ellenőrzés, higiéniai ellenőrzés
  it: controllo degli alimenti, ispezione igienico-sanitaria, controlli igienici
  lt: maisto kontrolė, maisto produktų patikra
  lv: pārtikas uzraudzība, pārtikas kontrole
  mt: spezzjoni tal-ikel, kontroll tal-ikel
  nl: voedselinspectie, horeca-inspectie, hygiënecontrole
  pl: kontrola żywności, inspekcja sanitarna, kontrola sanitarna
  pt: controlo alimentar, inspeção alimentar, fiscalização alimentar, inspeção sanitária
  ro: control alimentar, inspecția alimentelor, control sanitar-veterinar, inspecție sanitară veterinară
  sk: kontrola potravín, potravinová inšpekcia, hygienická kontrola
  sl: nadzor živil, inšpekcija za hrano, živilska inšpekcija
  sv: livsmedelskontroll, restaurangkontroll, livsmedelsinspektör, smiley för restauranger
  see: food safety, restaurant
  see bg: БАБХ, агенция по храните
  see cs: SZPI
  see da: smiley, Fødevarestyrelsen
  see hr: HAPIH
  see hu: Nébih
  see it: NAS carabinieri
  see nl: NVWA, FAVV
  see pl: sanepid
  see pt: ASAE
  see ro: DSVSA
  see sk: RÚVZ
  see sl: UVHVVR
  broader: food safety

food labelling:
  bg: етикетиране на храни, етикет на храна
  cs: označování potravin
  da: fødevaremærkning, varedeklaration
  de: Lebensmittelkennzeichnung
  el: επισήμανση τροφίμων, ετικέτα τροφίμων
  en: food labelling, nutrition label
  es: etiquetado de alimentos
  et: toidu märgistamine
  fi: elintarvikkeiden merkinnät, tuoteseloste
  fr: étiquetage alimentaire, étiquette alimentaire
  ga: lipéadú bia
  hr: označavanje hrane, deklaracija proizvoda
  hu: élelmiszer-jelölés, élelmiszercímke, élelmiszercímkék
  it: etichettatura alimentare, etichetta alimentare
  lt: maisto ženklinimas
  lv: pārtikas marķējums
  mt: tikkettar tal-ikel
  nl: voedseletikettering, voedseletiket
  pl: etykietowanie żywności, etykieta żywności
  pt: rotulagem alimentar, rótulo alimentar
  ro: etichetarea alimentelor
  sk: označovanie potravín
  sl: označevanje živil
  sv: livsmedelsmärkning
  see: nutrition, ingredient, food additive, Nutri-Score, food, allergy, nutritional value
  see bg: състав на храните, алергени в храните
  see cs: složení potravin, složení výrobku, alergeny v jídle
  see da: E-numre, nøglehulsmærket
  see en: allergens on labels
  see es: alérgenos alimentarios
  see fi: E-koodi
  see hr: alergeni u hrani
  see hu: E-számok, allergének jelölése
  see it: tabella nutrizionale
  see nl: allergeneninformatie
  see pl: skład produktu
  see ro: aditivi
  see sk: zloženie potravín, zloženie výrobku
  see sl: aditivi, alergeni v hrani
  see sv: innehållsförteckning, E-nummer, tillsatser

Nutri-Score:
  bg: Nutri-Score
  cs: Nutri-Score
  da: Nutri-Score
  de: Nutri-Score
  el: Nutri-Score
  en: Nutri-Score
  es: Nutri-Score
  et: Nutri-Score
  fi: Nutri-Score
  fr: Nutri-Score, nutriscore
  ga: Nutri-Score
  hr: Nutri-Score
  hu: Nutri-Score
  it: Nutri-Score
  lt: Nutri-Score
  lv: Nutri-Score
  mt: Nutri-Score
  nl: Nutri-Score
  pl: Nutri-Score
  pt: Nutri-Score
  ro: Nutri-Score
  sk: Nutri-Score
  sl: Nutri-Score
  sv: Nutri-Score
  see: food labelling, nutrition, food additive, ingredient, nutritional value
  broader: food labelling

food waste:
  bg: хранителни загуби, разхищение на храна, изхвърляне на храна
  cs: plýtvání potravinami, vyhazování jídla
  da: madspild, madrester
  de: Lebensmittelverschwendung, Lebensmittelabfälle, weggeworfene Lebensmittel
  el: σπατάλη τροφίμων, απώλεια τροφίμων
  en: food waste, wasted food, leftovers, surplus food
  es: desperdicio alimentario, desperdicio de alimentos, tirar comida, desperdiciar comida
  et: toiduraiskamine, toidukadu, toidu raiskamine, toiduraiskamise
  fi: ruokahävikki, ylijäämäruoka, hävikkiruoka, ruokahävikin, ylijäämäruoan
  fr: gaspillage alimentaire, gaspillage, anti-gaspi, gaspi
  ga: cur bia amú, bia amú
  hr: bacanje hrane, rasipanje hrane, otpad od hrane
  hu: élelmiszer-pazarlás, élelmiszer-hulladék, ételpazarlás, ételmaradék
  it: spreco alimentare, sprechi alimentari, eccedenze alimentari
  lt: maisto švaistymas
  lv: pārtikas izšķērdēšana, pārtikas zudumi
  mt: ħela tal-ikel
  nl: voedselverspilling, voedselresten
  pl: marnowanie żywności, marnowanie jedzenia
  pt: desperdício alimentar, desperdício de comida, sobras de comida
  ro: risipă alimentară, risipa de alimente, alimente aruncate
  sk: plytvanie potravinami, vyhadzovanie jedla
  sl: zavržena hrana, izguba hrane, odpadna hrana, metanje hrane stran
  sv: matsvinn, livsmedelssvinn, matrester, slängd mat
  see: biowaste, food
  see da: stop spild
  see de: Foodsharing, Essen retten
  see pl: jadłodzielnia
  broader: biowaste

food bank:
  bg: хранителна банка
  cs: potravinová banka
  da: fødevarebank, maduddeling
  de: Lebensmitteltafel, Lebensmittelausgabe, ?Tafel
  el: τράπεζα τροφίμων
  en: food bank
  es: banco de alimentos
  et: toidupank, toidupanga
  fi: ruokapankki, ruokapankin
  fr: banque alimentaire
  ga: banc bia
  hr: banka hrane
  hu: élelmiszerbank
  it: banco alimentare
  lt: maisto bankas
  lv: pārtikas banka
  mt: bank tal-ikel
  nl: voedselbank
  pl: bank żywności
  pt: banco alimentar
  ro: bancă de alimente
  sk: potravinová banka
  sl: banka hrane
  sv: matbank, matutdelning
  see: food aid, soup kitchen, social grocery, social services, food, food parcel
  see fr: Restos du Cœur
  see pl: paczek żywnościowych

food security:
  bg: продоволствена сигурност
  cs: potravinová bezpečnost
  da: fødevareforsyning, fødevareforsyningssikkerhed
  de: Ernährungssicherheit, Lebensmittelversorgung
  el: επισιτιστική ασφάλεια
  en: food security, food supply
  es: suministro de alimentos, abastecimiento alimentario
  et: toidujulgeolek
  fi: ruokaturva, elintarvikehuolto, elintarvikehuollon
  fr: sécurité alimentaire, approvisionnement alimentaire
  ga: slándáil bia
  hr: prehrambena sigurnost
  hu: élelmezésbiztonság, élelmiszer-ellátás
  it: sicurezza degli approvvigionamenti alimentari
  lt: aprūpinimas maistu, apsirūpinimas maistu
  lv: pārtikas nodrošinājums
  mt: sigurtà alimentari
  nl: voedselzekerheid, voedselvoorziening
  pl: bezpieczeństwo żywnościowe
  pt: segurança do abastecimento alimentar
  ro: securitate alimentară, aprovizionare cu alimente
  sk: potravinová bezpečnosť
  sl: prehranska varnost
  sv: livsmedelsförsörjning, tryggad livsmedelsförsörjning
  see: food, agriculture, hunger
  see en: food shortage
  see es: soberanía alimentaria
  see fr: souveraineté alimentaire, sécurité des approvisionnements
  see it: sovranità alimentare
  see pt: soberania alimentar, segurança no abastecimento
  see sl: samooskrba s hrano

hunger:
  bg: глад
  cs: hlad ve světě, hladomor
  da: sult
  de: Hunger, Hungersnot
  el: πείνα
  en: hunger, famine
  es: hambre, hambruna
  et: nälg
  fi: nälkä
  fr: faim, famine
  ga: ocras, ocrais
  hr: glad
  hu: éhezés
  it: fame nel mondo, carestia
  lt: badas
  lv: bads
  mt: ġuħ
  nl: honger
  pl: głód
  pt: fome
  ro: foamete
  sk: hlad
  sl: lakota
  sv: hunger
  see: food security, food insecurity

food prices:
  bg: цени на храните, цени на хранителни стоки, поскъпване на храните
  cs: ceny potravin, zdražování potravin
  da: fødevarepriser, madpriser
  de: Lebensmittelpreise, Lebensmittelkosten
  el: τιμές τροφίμων, τιμές σουπερμάρκετ
  en: food prices, grocery prices, price of food, supermarket prices
  es: precios de los alimentos, precio de la comida
  et: toiduainete hinnad, toiduhinnad, toidu hinnad
  fi: ruoan hinta, elintarvikkeiden hinnat
  fr: prix alimentaires, prix des denrées alimentaires, prix des aliments, prix des courses
  ga: praghsanna bia
  hr: cijene hrane, cijene prehrambenih proizvoda, poskupljenje hrane
  hu: élelmiszerárak
  it: prezzi dei prodotti alimentari, prezzi degli alimenti, prezzi alimentari, costo della spesa
  lt: maisto kainos, maisto produktų kainos
  lv: pārtikas cenas
  mt: prezzijiet tal-ikel
  nl: voedselprijzen, boodschappenprijzen
  pl: ceny żywności, ceny jedzenia
  pt: preços dos alimentos, preço da comida
  ro: prețurile alimentelor, preț alimente
  sk: ceny potravín, zdražovanie potravín
  sl: cene živil, cene hrane, podražitve hrane
  sv: matpriser, livsmedelspriser, matkassens pris, dyr mat
  see: food, agricultural prices, cost of living, shopping basket
  broader: consumer prices
  see de: Brotpreis
  see el: καλάθι του νοικοκυριού
  see hu: élelmiszerár-figyelő
  see pl: ceny w sklepach, ceny chleba

agricultural prices:
  bg: цени на селскостопански продукти, изкупни цени
  cs: ceny zemědělských výrobců, výkupní ceny
  da: landbrugspriser
  de: Agrarpreise, landwirtschaftliche Erzeugerpreise
  el: τιμές αγροτικών προϊόντων
  en: agricultural prices, farm gate prices
  es: precios agrarios, precios agrícolas, precios en origen
  et: põllumajandustoodete hinnad, kokkuostuhinnad
  fi: maataloustuotteiden hinnat, tuottajahinnat
  fr: prix agricoles, cotations agricoles
  ga: praghsanna talmhaíochta
  hr: cijene poljoprivrednih proizvoda, otkupne cijene
  hu: termelői ár, agrárárak
  it: prezzi agricoli
  lt: žemės ūkio produktų kainos, supirkimo kainos
  lv: lauksaimniecības produktu cenas, iepirkuma cenas
  mt: prezzijiet agrikoli
  nl: landbouwprijzen, agrarische prijzen
  pl: ceny skupu, ceny produktów rolnych
  pt: preços agrícolas, cotações agrícolas
  ro: prețuri agricole
  sk: ceny poľnohospodárskych výrobkov, výkupné ceny, výkupných cien
  sl: cene kmetijskih proizvodov, odkupne cene
  sv: jordbrukspriser, avräkningspriser
  see: agriculture, food prices, grain prices, commodity price, producer prices, wholesale price, wheat price
  see bg: зърнена борса
  see cs: zemědělské komodity
  see de: Agrarmarkt
  see en: milk price
  see es: lonjas agrarias
  see fr: marchés agricoles
  see hr: TISUP
  see hu: agrárpiac
  see it: borsa merci agricola
  see pt: mercados agrícolas, SIMA
  see ro: bursa cerealelor
  see sk: poľnohospodárske komodity

grain prices:
  bg: цени на зърното
  cs: ceny obilí
  da: kornpriser
  de: Getreidepreis
  el: τιμές σιτηρών
  en: grain prices, cereal prices
  es: precio de los cereales
  et: teravilja hind
  fi: viljan hinta
  fr: cours des céréales, prix des céréales
  ga: praghsanna gráin
  hr: cijene žitarica
  hu: gabonaárak, búzaár
  it: quotazioni cereali, prezzo dei cereali
  lt: grūdų kainos
  lv: graudu cenas
  mt: prezzijiet taċ-ċereali
  nl: graanprijzen
  pl: ceny zbóż, ceny skupu zbóż
  pt: preço dos cereais
  ro: prețul cerealelor, prețuri la cereale
  sk: ceny obilia
  sl: cene žit
  sv: spannmålspris
  see: agricultural prices, cereals
  broader: agricultural prices

bread:
  bg: хляб
  cs: chléb
  da: brød
  de: Brot
  el: ψωμί, άρτος
  en: bread
  es: pan
  et: leib, sai
  fi: leipä, leivän
  fr: pain
  ga: arán, aráin
  hr: kruh
  hu: kenyér
  it: pane
  lt: duona
  lv: maize
  mt: ħobż
  nl: brood
  pl: chleb, pieczywo
  pt: pão, pães
  ro: pâine
  sk: chlieb
  sl: kruh
  sv: bröd
  see: food, bakery, flour, cereals, pastry shop, cake, pastry
  see bg: питка, тестени изделия
  see cs: pečivo, rohlík
  see da: rugbrød
  see de: Backwaren, Brötchen
  see el: αρτοποιία
  see en: bread rolls
  see es: horno de pan
  see et: pagaritooted, leivatööstus
  see fi: leipomotuote, pulla
  see fr: baguette
  see ga: bácáil
  see hr: pecivo
  see hu: péksütemény, kifli, pékáru
  see lt: bandelės
  see lv: bulciņas
  see mt: pastizzi, forn
  see nl: broodjes
  see pl: bułki
  see ro: covrigi
  see sk: pečivo, rožok
  see sl: pecivo
  see sv: limpa, bageriprodukter
  broader: food

recipe:
  bg: рецепти за готвене, кулинарни рецепти, ?рецепта, готварски рецепти, рецепти за ядене
  cs: kuchařské recepty, ?recept, recepty na vaření
  da: madopskrift, opskrifter
  de: Kochrezept, ?Rezept
  el: συνταγές μαγειρικής
  en: recipe, recipes
  es: receta de cocina, ?receta, recetas
  et: toiduretsept, ?retsept, retseptid
  fi: ruokaohje, ?resepti
  fr: recette de cuisine, recette
  ga: oidis, oidis chócaireachta, oideas
  hr: recepti za kuhanje, ?recept, recepti za jela
  hu: ételrecept, ?recept, receptek
  it: ricette di cucina, ?ricetta, ricette
  lt: maisto receptai, ?receptas, valgių receptai
  lv: ēdienu receptes, ?recepte, ēdienu recepšu, ?recepšu
  mt: riċetti tat-tisjir, ?riċetta, riċetta tal-ikel
  nl: kookrecept, ?recept, recepten koken
  pl: przepisy kulinarne
  pt: receitas culinárias, ?receita, receitas de cozinha, ?receitas
  ro: rețete culinare, ?rețetă, rețete, rețete de mâncare
  sk: recepty na varenie, ?recept, recepty na jedlo
  sl: kuharski recepti, ?recept, recepti za jedi
  sv: matrecept, ?recept
  see: food, nutrition, cooking
  see cs: kuchařka, kuchařek
  see da: kogebog
  see en: cookbook
  see es: platos típicos
  see fi: keittokirja
  see fr: plat cuisiné
  see ga: cócaire
  see hr: kuharica
  see hu: szakácskönyv, sütni
  see it: piatti tipici
  see lt: kepimas
  see mt: kok
  see nl: kookboek
  see pl: kuchnia polska
  see sl: kuharica
  see sv: kokbok, kokböcker

cooking:
  bg: готвене
  cs: vaření, vařit
  da: madlavning, lave mad
  de: Kochen
  el: μαγειρική, μαγείρεμα
  en: cooking
  es: cocinar
  et: toiduvalmistamine, kokandus, toiduvalmistamise
  fi: ruoanlaitto, kokata
  fr: cuisiner
  ga: cócaireacht
  hr: kuhanje, kulinarstvo, kuhati
  hu: főzés, főzni
  it: cucinare
  lt: maisto gaminimas, kulinarija
  lv: ēst gatavošana, kulinārija
  mt: tisjir
  nl: koken
  pl: gotowanie, gotować
  pt: culinária, cozinhar
  ro: gătit, gătesc
  sk: varenie, variť
  sl: kuhanje, kuhati
  sv: matlagning, laga mat
  see: recipe, food

vegetarian food:
  bg: вегетарианска храна, вегетарианец, вегетариански, вегетарианци
  cs: vegetariánství, vegetarián, bezmasé jídlo, bezmasých jídel
  da: vegetarisk mad, plantebaseret, vegetar, vegetarisk
  de: vegetarisch, pflanzliche Ernährung, Vegetarier
  el: χορτοφαγία, χορτοφάγος
  en: vegetarian food, plant-based, vegetarian, veggie, meat-free
  es: vegetariano, dieta vegetal
  et: taimetoit, taimetoitlane, taimetoidu, taimetoitu
  fi: kasvisruoka, kasvissyöjä, kasvis
  fr: végétarien, alimentation végétale
  ga: bia feoilséantach, feoilséantóir, feoilséantóirí, feoilséantóra
  hr: vegetarijanska prehrana, vegetarijanac, vegetarijanca
  hu: vegetáriánus, húsmentes, növényi étrend
  it: vegetariano, vegetariani, dieta vegetale
  lt: vegetariškas maistas, vegetaras
  lv: veģetārs uzturs, veģetārietis
  mt: ikel veġetarjan, veġetarjan
  nl: vegetarisch, plantaardig, vegetariër
  pl: dieta wegetariańska, wegetariański, wegetarianizm, wegetariańskiego, jarskie
  pt: vegetariano
  ro: vegetarian
  sk: vegetariánska strava, vegetarián, bezmäsité jedlo, bezmäsitých jediel
  sl: vegetarijanska prehrana, vegetarijanec, brezmesno, vegetarijanca
  sv: vegetarisk mat, växtbaserad mat, vegetarisk, vegetarian
  see: food, nutrition, vegan food
  see fi: kasviproteiini
  see nl: vleesvervangers
  see ro: mâncare de post

vegan food:
  bg: веган, вегански, веганство
  cs: veganství, vegan, veganský
  da: vegansk, veganer, vegansk mad
  de: vegan
  el: βίγκαν, βίγκαν φαγητό, vegan
  en: vegan
  es: vegano
  et: vegan, veganlus, vegantoit
  fi: vegaaninen, vegaani, vegaaniruoka
  fr: vegan, végétalien
  ga: veigeánach
  hr: veganska prehrana, vegan, veganstvo
  hu: vegán, vegán étel
  it: vegano, vegana
  lt: veganiškas maistas, veganas, veganiška
  lv: vegānisms, vegāns, vegāniski ēdieni
  mt: vegan
  nl: veganistisch, vegan, veganist
  pl: wegańskie, weganizm
  pt: vegan
  ro: vegan
  sk: vegánska strava, vegán
  sl: vegansko, vegan, veganstvo
  sv: vegansk, vegan, veganmat
  see: vegetarian food
  broader: vegetarian food

protected designation of origin:
  bg: защитено наименование за произход
  cs: chráněné označení původu, CHOP
  da: beskyttet oprindelsesbetegnelse
  de: geschützte Ursprungsbezeichnung
  el: προστατευόμενη ονομασία προέλευσης, ΠΟΠ
  en: protected designation of origin, PDO
  es: denominación de origen, DOP, denominaciones de origen
  et: kaitstud päritolunimetus
  fi: suojattu alkuperänimitys, nimisuoja
  fr: appellation d'origine protégée, AOP, AOC
  ga: ainmníocht tionscnaimh faoi chosaint
  hr: zaštićena oznaka izvornosti, ZOI
  hu: oltalom alatt álló eredetmegjelölés
  it: denominazione di origine protetta, DOP, ?DOC, denominazione di origine
  lt: saugoma kilmės vietos nuoroda
  lv: aizsargāts cilmes vietas nosaukums
  mt: denominazzjoni protetta ta' oriġini, DPO
  nl: beschermde oorsprongsbenaming
  pl: chroniona nazwa pochodzenia
  pt: denominação de origem protegida, DOP, denominação de origem
  ro: denumire de origine protejată, DOP, DOC
  sk: chránené označenie pôvodu
  sl: zaščitena označba porekla
  sv: skyddad ursprungsbeteckning
  see: geographical indication, local produce, wine, trademark, food
  see bg: традиционен продукт
  see en: local speciality
  see hr: autohtoni proizvodi, izvorni proizvod
  see hu: hungarikum, hungarikumok
  see it: DOCG
  see lt: tautinis paveldas
  see pl: produkt tradycyjny
  see pt: produtos tradicionais
  see ro: produse tradiționale, produs tradițional
  see sk: tradičný produkt
  see sl: shema kakovosti
  broader: geographical indication

geographical indication:
  bg: географски указания
  cs: zeměpisné označení
  da: geografisk betegnelse
  de: geographische Angabe
  el: γεωγραφική ένδειξη, ΠΓΕ
  en: geographical indication, PGI
  es: indicación geográfica protegida, IGP
  et: geograafiline tähis
  fi: maantieteellinen merkintä
  fr: indication géographique, IGP
  ga: tásc geografach
  hr: oznaka zemljopisnog podrijetla
  hu: földrajzi árujelző
  it: indicazione geografica, IGP
  lt: geografinė nuoroda
  lv: ģeogrāfiskās izcelsmes norāde
  mt: indikazzjoni ġeografika
  nl: geografische aanduiding
  pl: oznaczenie geograficzne
  pt: indicação geográfica, IGP
  ro: indicație geografică, IGP
  sk: zemepisné označenie
  sl: geografska označba
  sv: geografisk beteckning
  see: protected designation of origin, local produce

fishery:
  bg: риболов, рибарство, рибарски
  cs: rybolov, rybářství
  da: fiskeri, fiskerierhverv, erhvervsfiskeri, fiske
  de: Fischerei, Fischfang, Berufsfischerei
  el: αλιεία, αλιεύματα
  en: fishery, fisheries, fishing industry, fish catch
  es: pesca, sector pesquero, capturas pesqueras, pesquero, pesquería
  et: kalandus, kalapüük
  fi: kalatalous, kalastus, kalansaalis, kalastaa, ammattikalastus, kalatalouden
  fr: pêche maritime, pêcherie, pêche professionnelle, pêche, halieutique
  ga: iascach, iascaigh
  hr: ribarstvo, ribolov, ulov ribe, ribarski
  hu: halászat, halászni, halászati
  it: pesca, settore ittico, pesca marittima, ittico
  lt: žuvininkystė, žvejyba
  lv: zvejniecība, zveja, nozveja
  mt: sajd, industrija tas-sajd
  nl: visserij, visvangst
  pl: rybołówstwo, połowy ryb, połów, połowu
  pt: pescas, setor das pescas, pesca, setor pesqueiro
  ro: pescuit, pescuit comercial
  sk: rybolov, rybolovu
  sl: ribištvo, ribolov
  sv: fiske, fiskerinäring, fångst av fisk, yrkesfiske
  see: fish, aquaculture, marine environment, fisherman, fish catch
  see en: trawler
  see es: cofradía de pescadores

fisherman:
  bg: рибар
  cs: rybář
  da: fisker
  de: Berufsfischer
  el: αλιέας
  en: fisherman, fishermen
  es: ?pescador
  et: kalur, kalamees, kalamehe
  fi: kalastaja
  fr: pêcheur
  ga: iascaire, iascairí
  hr: ribar
  hu: halász
  it: pescatori
  lt: žvejys
  lv: zvejnieks
  mt: sajjied
  nl: visser
  pl: rybak, rybacy
  pt: pescador
  ro: pescar
  sk: rybár
  sl: ribič
  sv: yrkesfiskare
  see: fishery

fish:
  bg: риба, видове риби
  cs: ryby
  da: fisk, fiskearter
  de: Fisch, Fische, Fischarten
  el: ψάρι, ψάρια, ιχθύες
  en: fish
  es: pescado, peces
  et: kala, kalad
  fi: kala
  fr: poisson, poissons
  ga: iasc, éisc
  hr: riba, ribe
  hu: hal, halak
  it: pesce, pesci
  lt: žuvis, žuvys
  lv: zivis, zivju
  mt: ħut
  nl: ?vis, vissen
  pl: ryby, ryba, rybny
  pt: peixe, peixes
  ro: pește, pești
  sk: ryby
  sl: ribe, riba
  sv: fisk
  see: fishery, seafood, fish stock, salmon, food, wildlife, shellfish, herring
  see fi: muikku
  see mt: lampuki, pixkerija

aquaculture:
  bg: аквакултура, рибовъдство, рибарник, развъждане на риба, рибарници
  cs: akvakultura, chov ryb, rybníkářství
  da: akvakultur, dambrug, fiskeopdræt, havbrug
  de: Aquakultur, Fischzucht, Teichwirtschaft
  el: υδατοκαλλιέργεια, ιχθυοκαλλιέργεια, ιχθυοτροφείο
  en: aquaculture, fish farming
  es: acuicultura, piscifactoría, piscicultura, acuícola
  et: vesiviljelus, kalakasvatus, kalakasvandus
  fi: vesiviljely, kalankasvatus, kalankasvatuksen
  fr: aquaculture, pisciculture, piscicole, ferme aquacole
  ga: dobharshaothrú, feirmeoireacht éisc, dobharshaothraithe
  hr: akvakultura, uzgoj ribe, ribnjak, ribogojilište, ribnjaci
  hu: akvakultúra, haltenyésztés, halastó, akvakultúrai
  it: acquacoltura, piscicoltura, itticoltura, allevamento ittico
  lt: akvakultūra, žuvų auginimas
  lv: akvakultūra, zivju audzēšana
  mt: akkwakultura
  nl: aquacultuur, viskweek, viskwekerij
  pl: akwakultura, hodowla ryb, staw hodowlany, stawy rybne
  pt: aquicultura, piscicultura, aquacultura, viveiros de peixe
  ro: acvacultură, piscicultură, fermă piscicolă, piscicol
  sk: akvakultúra, chov rýb, rybníky na chov
  sl: akvakultura, ribogojstvo, gojenje rib, ribogojnica
  sv: vattenbruk, fiskodling
  see: fishery, fish, mussel, aquaponics, oyster
  see da: muslingeopdræt
  see en: oyster farming
  see fr: ostréiculture
  see ga: bradán feirme
  see hr: marikultura
  see it: mitilicoltura
  see nl: oesterkweek
  see pl: hodowla karpia
  see sv: musselodling, odlad lax

forest:
  bg: гора, гори, горски
  cs: les, lesy, lesní
  da: skov, skove, skovområde, skovareal
  de: Wald, Wälder, Forst, bewaldet
  el: δάσος, δάση, δασικός
  en: forest, woodland, forests
  es: bosque, bosques, masa forestal, ?monte, forestal, arboleda
  et: mets, metsad, metsamaa
  fi: metsä, metsät, metsäala, metsäalue
  fr: forêt, forêts, bois et forêts, forestier, forestière
  ga: foraois, coillte, coill, foraoisí, coillearnach, coille
  hr: šuma, šume, šumski
  hu: erdő, erdők, erdőterület, erdős, erdőterületek
  it: bosco, foresta, boschi, forestale
  lt: miškas, miškai
  lv: mežs, mežu zemes
  mt: foresta, foresti, bosk, masġar
  nl: bos, bossen, woud, bosgebied, bebost
  pl: las, lasy, leśny
  pt: floresta, florestas, bosque, florestal, ?mata, povoamento florestal
  ro: pădure, păduri, forestier, silvic, codru, fond forestier
  sk: les, lesy, lesný
  sl: gozd, gozdovi, gozdni
  sv: skog, skogar, skogsmark, skogsområde
  see: forestry, tree, nature
  see da: urørt skov
  see et: metsaomanik
  see fi: metsänomistaja
  see fr: bois communal
  see it: bosco ceduo
  see sv: skogsägare

forestry:
  bg: горско стопанство, лесовъдство
  cs: lesnictví, lesní hospodářství
  da: skovbrug, skovdrift
  de: Forstwirtschaft, Waldbau
  el: δασοκομία, δασοπονία
  en: forestry, forest management
  es: silvicultura, gestión forestal, selvicultura
  et: metsandus, metsamajandus
  fi: metsätalous, metsänhoito, metsätalouden
  fr: sylviculture, gestion forestière, sylvicole
  ga: foraoiseacht
  hr: šumarstvo, gospodarenje šumama
  hu: erdőgazdálkodás, erdészet, erdőgazdaság, erdészeti
  it: selvicoltura, gestione forestale, silvicoltura
  lt: miškininkystė, miškų ūkis
  lv: mežsaimniecība
  mt: forestrija, ġestjoni tal-foresti
  nl: bosbouw, bosbeheer
  pl: leśnictwo, gospodarka leśna
  pt: silvicultura, gestão florestal
  ro: silvicultură
  sk: lesníctvo, lesné hospodárstvo
  sl: gozdarstvo, gospodarjenje z gozdovi
  sv: skogsbruk, skogsvård
  see: forest, wood, timber harvest, forest ranger, agriculture, tree felling
  see bg: дървосекач
  see cs: Lesy ČR
  see da: skovejer
  see de: Forstamt, Waldbesitzer
  see el: δασαρχείο, δασολόγος
  see et: metsamees, raieluba, metsateatis
  see fi: metsäteollisuus, metsuri, metsänhoitoyhdistys
  see fr: exploitant forestier, ONF
  see ga: foraoiseoir, foraoiseoirí, foraoiseora
  see hr: Hrvatske šume
  see it: boscaiolo
  see lt: medkirtys, miškų urėdija, VMU
  see lv: mežsaimnieks, LVM
  see nl: Staatsbosbeheer
  see pl: nadleśnictwo
  see pt: sapadores florestais, ICNF
  see ro: ocol silvic, Romsilva
  see sk: Lesy SR
  see sl: Zavod za gozdove
  see sv: skogsindustri, kalhygge, Skogsstyrelsen

timber harvest:
  bg: дърводобив, сеч
  cs: těžba dřeva
  da: tømmerhugst
  de: Holzeinschlag, Holzernte
  el: υλοτομία
  en: timber harvest, felling
  es: aprovechamiento forestal, aprovechamiento de madera
  et: raie, metsaraie
  fi: hakkuut
  fr: exploitation forestière, coupe de bois
  ga: leagan crann
  hr: sječa šuma
  hu: fakitermelés
  it: taglio del bosco
  lt: kirtimai
  lv: mežizstrāde, ciršana, mežizstrāžu
  mt: qtugħ tal-injam
  nl: houtkap
  pl: wycinka lasu, pozyskanie drewna
  pt: exploração florestal, corte de madeira
  ro: exploatare forestieră, exploatare lemn
  sk: ťažba dreva
  sl: sečnja
  sv: avverkning
  see: forestry, wood, tree felling, forest ranger
  broader: forestry

forest inventory:
  bg: инвентаризация на горите
  cs: inventarizace lesů
  da: skovtælling, skovstatistik
  de: Waldinventur
  el: απογραφή δασών
  en: forest inventory
  es: inventario forestal
  et: metsainventuur, metsaregister
  fi: metsävarat, valtakunnan metsien inventointi, metsävaratieto, metsävaratiedon
  fr: inventaire forestier
  ga: fardal foraoise
  hr: inventura šuma
  hu: erdőleltár, erdőállomány-adattár
  it: inventario forestale
  lt: miškų inventorizacija, miškų kadastras
  lv: meža inventarizācija
  mt: inventarju tal-foresti
  nl: bosinventarisatie, bosinventaris
  pl: inwentaryzacja lasów
  pt: inventário florestal
  ro: inventar forestier
  sk: inventarizácia lesov
  sl: gozdna inventura
  sv: riksskogstaxering, skogsinventering
  see: forest, forestry, forest map, forest type
  see cs: lesní hospodářský plán
  see de: Forsteinrichtung, Waldzustand
  see lv: meža valsts reģistrs
  see nl: bosreferentielaag
  see pl: plan urządzenia lasu, drzewostan
  see ro: amenajament silvic
  see sk: program starostlivosti o les

forest map:
  bg: горски карти
  cs: lesnická mapa
  da: skovkort
  de: Waldkarte, Forstkarte
  el: δασικοί χάρτες
  en: forest map
  es: mapa forestal
  et: metsakaart
  fi: metsäkartta
  fr: carte forestière
  ga: léarscáil foraoise
  hr: karta šuma
  hu: erdőtérkép
  it: carta forestale
  lt: miškų žemėlapis
  lv: meža karte
  mt: mappa tal-foresti
  nl: boskaart
  pl: mapa leśna
  pt: carta florestal
  ro: hartă forestieră
  sk: lesnícka mapa
  sl: karta gozdov
  sv: skogskarta
  see: forest inventory, forest cover
  broader: thematic map

forest damage:
  bg: щети в горите
  cs: poškození lesa
  da: skovskader
  de: Waldschäden, Waldsterben
  el: ζημιές δασών
  en: forest damage, forest dieback
  es: daños forestales
  et: metsakahjustused
  fi: metsätuhot
  fr: dépérissement forestier
  ga: damáiste foraoise
  hr: štete u šumama
  hu: erdőkár
  it: danni forestali
  lt: miško pažeidimai
  lv: mežu bojājumi
  mt: ħsara fil-foresti
  nl: bosschade
  pl: szkody w lasach
  pt: danos florestais
  ro: pagube forestiere
  sk: poškodenie lesa
  sl: poškodovanost gozdov
  sv: skogsskador
  see: forest, bark beetle, deforestation, storm damage, wildfire, plant disease
  see da: stormfald
  see de: Windwurf, Baumsterben
  see es: plagas forestales
  see fr: maladie des arbres
  see pt: pragas florestais, doenças florestais, nemátodo do pinheiro
  see ro: tăieri ilegale

mushrooms:
  bg: гъби
  cs: houby
  da: svampe
  de: Pilze, Schwammerl
  el: μανιτάρια
  en: mushrooms, fungi
  es: setas, hongos
  et: seened
  fi: sienet, sieni
  fr: champignons
  ga: muisiriúin, fungais, muisiriún, beacán, beacáin
  hr: gljive
  hu: gombák, gomba
  it: funghi
  lt: grybai
  lv: sēnes
  mt: faqqiegħ
  nl: paddenstoelen, zwammen
  pl: grzyby
  pt: cogumelos, fungos
  ro: ciuperci
  sk: huby
  sl: gobe
  sv: svampar, matsvamp
  see: forest, food, mushroom picking, truffle, berries
  see bg: манатарки, печурки
  see cs: hřiby
  see da: champignon, kantareller
  see de: Pilzzucht, Champignons
  see en: foraging
  see es: micología, champiñones
  see fi: kantarelli
  see fr: cueillette, cèpes
  see hr: vrganji, gljivari
  see hu: gombaszakellenőrzés, gombavizsgálat
  see it: tesserino funghi
  see lv: gailenes
  see nl: champignons
  see pl: pieczarki
  see ro: hribi
  see sk: hríby, hubár
  see sl: jurčki, lisičke
  see sv: kantareller

rural development:
  bg: развитие на селските райони, ПРСР, развитие на селото
  cs: rozvoj venkova
  da: landdistriktsudvikling
  de: ländliche Entwicklung
  el: αγροτική ανάπτυξη
  en: rural development
  es: desarrollo rural
  et: maaelu arendamine
  fi: maaseudun kehittäminen
  fr: développement rural
  ga: forbairt tuaithe
  hr: ruralni razvoj
  hu: vidékfejlesztés
  it: sviluppo rurale, PSR, sviluppo delle campagne
  lt: kaimo plėtra
  lv: lauku attīstība
  mt: żvilupp rurali
  nl: plattelandsontwikkeling
  pl: rozwój obszarów wiejskich, PROW
  pt: desenvolvimento rural, PDR
  ro: dezvoltare rurală, PNDR
  sk: rozvoj vidieka
  sl: razvoj podeželja
  sv: landsbygdsutveckling
  see: rural area, agricultural subsidies, local action group, village renewal, agriculture, rural
  see da: udkantsdanmark
  see de: Landleben
  see el: LEADER
  see en: LEADER programme
  see es: LEADER
  see et: LEADER
  see fr: LEADER
  see ga: LEADER, saol na tuaithe
  see hr: selo i razvoj
  see hu: vidéki élet
  see lt: LEADER
  see lv: LEADER
  see mt: LEADER
  see pt: PEPAC
  see ro: LEADER

rural area:
  bg: селски райони, селски, селски район
  cs: venkov, venkovský
  da: landdistrikter, på landet
  de: ländlicher Raum, ländliche Gebiete
  el: ύπαιθρος, αγροτικές περιοχές
  en: rural area, countryside, rural
  es: zonas rurales, medio rural, rural
  et: maapiirkonnad, maaelu, maapiirkond
  fi: maaseutu, haja-asutusalue, maaseudun
  fr: zones rurales, ruralité, rural, monde rural
  ga: ceantar tuaithe
  hr: ruralna područja
  hu: vidéki térségek, ?vidék
  it: aree rurali, rurale
  lt: kaimo vietovės
  lv: lauku apvidi
  mt: żoni rurali, kampanja
  nl: platteland, landelijk gebied
  pl: obszary wiejskie
  pt: zonas rurais, rural, mundo rural, meio rural
  ro: zone rurale, rural, mediul rural
  sk: vidiek, vidiecky
  sl: podeželje, podeželski
  sv: landsbygd, glesbygd
  see: rural development, village, rural, local action group

agricultural census:
  bg: преброяване на земеделските стопанства
  cs: zemědělské sčítání, agrocenzus
  da: landbrugstælling
  de: Agrarstrukturerhebung, Landwirtschaftszählung
  el: απογραφή γεωργίας, απογραφή γεωργίας-κτηνοτροφίας
  en: agricultural census, farm structure survey
  es: censo agrario
  et: põllumajandusloendus
  fi: maatalouslaskenta
  fr: recensement agricole
  ga: daonáireamh talmhaíochta
  hr: popis poljoprivrede
  hu: agrárcenzus, mezőgazdasági összeírás
  it: censimento dell'agricoltura
  lt: žemės ūkio surašymas
  lv: lauksaimniecības skaitīšana
  mt: ċensiment tal-agrikoltura
  nl: landbouwtelling
  pl: powszechny spis rolny, spis rolny
  pt: recenseamento agrícola
  ro: recensământ general agricol
  sk: štrukturálny cenzus fariem
  sl: popis kmetijstva
  sv: lantbruksräkning, strukturundersökning jordbruk
  see: agriculture, farm, agricultural statistics
  see fr: Agreste
  broader: agricultural statistics

agricultural statistics:
  bg: аграрна статистика
  cs: zemědělská statistika
  da: landbrugsstatistik
  de: Agrarstatistik
  el: γεωργικές στατιστικές
  en: agricultural statistics
  es: estadísticas agrarias
  et: põllumajandusstatistika
  fi: maataloustilastot
  fr: statistique agricole
  ga: staidreamh talmhaíochta
  hr: poljoprivredna statistika
  hu: agrárstatisztika, agrárstatisztikai
  it: statistiche agricole
  lt: žemės ūkio statistika
  lv: lauksaimniecības statistika
  mt: statistika agrikola
  nl: landbouwstatistiek
  pl: statystyka rolnictwa
  pt: estatísticas agrícolas
  ro: statistică agricolă
  sk: poľnohospodárska štatistika
  sl: kmetijska statistika
  sv: jordbruksstatistik
  see: agricultural census, agriculture

agricultural cooperative:
  bg: земеделска кооперация
  cs: zemědělské družstvo, JZD, zemědělských družstev
  da: landbrugskooperativ
  de: Agrargenossenschaft, Landwirtschaftsgenossenschaft
  el: αγροτικός συνεταιρισμός
  en: agricultural cooperative, farmers' cooperative, farm cooperative
  es: cooperativa agraria, cooperativa agrícola
  et: põllumajandusühistu
  fi: maatalousosuuskunta
  fr: coopérative agricole
  ga: comharchumann talmhaíochta
  hr: poljoprivredna zadruga
  hu: mezőgazdasági szövetkezet, termelőszövetkezet
  it: cooperativa agricola
  lt: žemės ūkio kooperatyvas
  lv: lauksaimniecības kooperatīvs
  mt: koperattiva agrikola
  nl: landbouwcoöperatie
  pl: spółdzielnia rolnicza
  pt: cooperativa agrícola
  ro: cooperativă agricolă
  sk: poľnohospodárske družstvo, roľnícke družstvo, JRD
  sl: kmetijska zadruga
  sv: lantbrukskooperativ
  see: farm, agriculture, producer organisation, cooperative society
  see cs: odbytových družstev
  see fr: CUMA
  see it: consorzio agrario
  see pl: spółdzielnia mleczarska
  see pt: adega cooperativa
  see ro: asociație agricolă
  broader: cooperative society

producer organisation:
  bg: организация на производители
  cs: organizace producentů, odbytové družstvo
  da: producentorganisation
  de: Erzeugergemeinschaft, Erzeugerorganisation
  el: οργάνωση παραγωγών
  en: producer organisation
  es: organización de productores
  et: tootjaorganisatsioon
  fi: tuottajaorganisaatio
  fr: organisation de producteurs
  ga: eagraíocht táirgeoirí
  hr: proizvođačka organizacija
  hu: termelői szervezet
  it: organizzazione di produttori
  lt: gamintojų organizacija
  lv: ražotāju organizācija
  mt: organizzazzjoni tal-produtturi
  nl: producentenorganisatie
  pl: grupa producentów rolnych
  pt: organização de produtores
  ro: grup de producători
  sk: organizácia výrobcov
  sl: organizacija proizvajalcev
  sv: producentorganisation
  see: agricultural cooperative, cooperative society

agricultural research:
  bg: аграрни изследвания, агрономия
  cs: zemědělský výzkum, agronomie
  da: landbrugsforskning, agronomi
  de: Agrarforschung, Agrarwissenschaft
  el: γεωπονία, γεωργική έρευνα
  en: agricultural research, agronomy
  es: investigación agraria, agronomía, investigación agrícola
  et: põllumajandusteadus, agronoomia
  fi: maataloustutkimus, agronomia, maataloustutkimuksen
  fr: recherche agronomique, agronomie
  ga: taighde talmhaíochta, agranamaíocht, agranamaíochta
  hr: agronomija, poljoprivredna istraživanja
  hu: agrárkutatás, agronómia, agrártudomány, agronómiai
  it: ricerca agraria, agronomia, ricerca agricola
  lt: agronomija, žemės ūkio moksliniai tyrimai
  lv: agronomija, lauksaimniecības zinātne
  mt: riċerka agrikola, agronomija
  nl: landbouwonderzoek, agronomie
  pl: badania rolnicze, agronomia, doświadczalnictwo rolnicze
  pt: investigação agrária, agronomia, pesquisa agrícola
  ro: cercetare agricolă, agronomie, cercetări agricole
  sk: poľnohospodársky výskum, agronómia, agronómií
  sl: agronomija, kmetijske raziskave
  sv: lantbruksforskning, agronomi
  see: agriculture, research
  broader: research
  see el: ΕΛΓΟ-ΔΗΜΗΤΡΑ
  see es: INIA, ingeniero agrónomo
  see fr: INRAE
  see pt: INIAV

agricultural advice:
  bg: земеделски съвети, съвети за фермери
  cs: zemědělské poradenství
  da: landbrugsrådgivning, planteavlskonsulent
  de: Landwirtschaftsberatung, Agrarberatung
  el: γεωργικές συμβουλές, αγροτικός σύμβουλος, γεωπονικές συμβουλές
  en: agricultural advice, farm advisory service, farm advisor, farming advice
  es: asesoramiento agrario
  et: põllumajandusnõustamine, põllumajandusnõustaja, põllumajandusnõustamise
  fi: maatalousneuvonta
  fr: conseil agricole, conseil aux agriculteurs
  ga: comhairle talmhaíochta
  hr: savjetodavna služba u poljoprivredi
  hu: mezőgazdasági szaktanácsadás, falugazdász
  it: consulenza agricola, assistenza tecnica agricola
  lt: žemės ūkio konsultavimas, konsultavimas ūkininkams, ūkininkų konsultavimas
  lv: lauksaimniecības konsultācijas
  mt: pariri agrikoli, servizz ta' konsulenza għall-irziezet
  nl: landbouwadvies, landbouwvoorlichting
  pl: doradztwo rolnicze, ośrodek doradztwa rolniczego, doradca rolniczy
  pt: aconselhamento agrícola, consultor agrícola, aconselhamento a agricultores
  ro: consultanță agricolă
  sk: poľnohospodárske poradenstvo
  sl: kmetijsko svetovanje, kmetijska svetovalna služba
  sv: lantbruksrådgivning, växtodlingsråd
  see: farm, agriculture, chamber of agriculture
  see de: Bauernverband
  see et: konsulent, konsulendi
  see it: CAA
  see lv: LLKC
  see ro: inginer agronom
  broader: consulting

chamber of agriculture:
  bg: аграрна камара
  cs: agrární komora
  da: landbrugskammer
  de: Landwirtschaftskammer
  el: γεωργικό επιμελητήριο
  en: chamber of agriculture
  es: cámara agraria
  et: põllumajanduskoda
  fi: maatalouskamari
  fr: chambre d'agriculture
  ga: cumann talmhaíochta
  hr: poljoprivredna komora
  hu: agrárkamara, agrárkamarák
  it: camera dell'agricoltura
  lt: žemės ūkio rūmai
  lv: lauksaimniecības kamera
  mt: kamra tal-agrikoltura
  nl: landbouwkamer
  pl: izba rolnicza
  pt: câmara de agricultura
  ro: cameră agricolă
  sk: poľnohospodárska komora
  sl: kmetijska zbornica
  sv: lantbrukskammare
  see: agricultural advice, agriculture

land consolidation:
  bg: комасация
  cs: pozemkové úpravy
  da: jordfordeling
  de: Flurbereinigung, Flurneuordnung
  el: αναδασμός
  en: land consolidation
  es: concentración parcelaria
  et: maakorraldus
  fi: tilusjärjestely
  fr: remembrement, aménagement foncier agricole, aménagement foncier
  ga: comhdhlúthú talún
  hr: komasacija
  hu: birtokrendezés, birtokösszevonás
  it: ricomposizione fondiaria
  lt: žemės konsolidacija
  lv: zemes konsolidācija
  mt: konsolidazzjoni tal-art
  nl: ruilverkaveling, landinrichting
  pl: scalanie gruntów
  pt: emparcelamento
  ro: comasarea terenurilor
  sk: pozemkové úpravy, komasácia
  sl: komasacija
  sv: omarrondering
  see: agricultural land, land registry, land lease, farmland prices
  see bg: рента за земя
  see de: Pachtpreise, Pachtland
  see fr: SAFER
  see hu: földbérleti díj, földbérletek
  see nl: pachtgrond
  see pt: bolsa de terras

plant phenology:
  bg: фенология, фенологични наблюдения
  cs: fenologie, nástup fenofází
  da: fænologi
  de: Phänologie
  el: φαινολογία, φαινολογικά στάδια
  en: plant phenology, phenology
  es: fenología, estados fenológicos
  et: fenoloogia
  fi: fenologia
  fr: phénologie
  ga: feineolaíocht, feineolaíochta
  hr: fenologija
  hu: fenológia, fenológiai
  it: fenologia, fasi fenologiche
  lt: fenologija
  lv: fenoloģija
  mt: fenoloġija
  nl: fenologie
  pl: fenologia
  pt: fenologia, estados fenológicos
  ro: fenologie
  sk: fenológia
  sl: fenologija
  sv: fenologi
  see: plant, crop, growing season, flowering, climate
  see da: vækststadier
  see de: Blühbeginn, Wachstumsphasen
  see en: growth stage
  see fr: stades de croissance, débourrement
  see it: fioritura delle piante

agroforestry:
  bg: агролесовъдство
  cs: agrolesnictví
  da: skovlandbrug
  de: Agroforst, Agroforstwirtschaft
  el: αγροδασοπονία
  en: agroforestry
  es: agroforestería
  et: agrometsandus
  fi: peltometsäviljely
  fr: agroforesterie
  ga: agrafhoraoiseacht
  hr: agrošumarstvo
  hu: agrárerdészet, agrárerdészeti
  it: agroforestazione
  lt: agromiškininkystė
  lv: agromežsaimniecība
  mt: agroforestrija
  nl: agroforestry, boslandbouw
  pl: agroleśnictwo
  pt: agroflorestal
  ro: agrosilvicultură
  sk: agrolesníctvo
  sl: kmetijsko-gozdarski sistemi
  sv: agroforestry, skogsjordbruk
  see: agriculture, regenerative agriculture, agroecology, hedge, soil, organic farming, carbon farming, permaculture
  see da: kulstoflagring i jord
  see de: Humusaufbau
  broader: agriculture

permaculture:
  bg: пермакултура
  cs: permakultura
  da: permakultur
  de: Permakultur
  el: περμακουλτούρα
  en: permaculture
  es: permacultura
  et: permakultuur
  fi: permakulttuuri
  fr: permaculture
  ga: buantalmhaíocht
  hr: permakultura
  hu: permakultúra
  it: permacultura
  lt: permakultūra
  lv: permakultūra
  mt: permakultura
  nl: permacultuur
  pl: permakultura
  pt: permacultura
  ro: permacultură
  sk: permakultúra
  sl: permakultura
  sv: permakultur
  see: agroforestry, organic farming, carbon farming, regenerative agriculture, agroecology, hedge
  broader: agriculture

regenerative agriculture:
  bg: регенеративно земеделие
  cs: regenerativní zemědělství
  da: regenerativt landbrug
  de: regenerative Landwirtschaft
  el: αναγεννητική γεωργία
  en: regenerative agriculture
  es: agricultura regenerativa
  et: taastav põllumajandus
  fi: uudistava viljely
  fr: agriculture régénératrice
  ga: feirmeoireacht athghiniúnach
  hr: regenerativna poljoprivreda
  hu: regeneratív mezőgazdaság
  it: agricoltura rigenerativa
  lt: regeneracinis ūkininkavimas
  lv: reģeneratīvā lauksaimniecība
  mt: biedja riġenerattiva
  nl: regeneratieve landbouw
  pl: rolnictwo regeneratywne
  pt: agricultura regenerativa
  ro: agricultură regenerativă
  sk: regeneratívne poľnohospodárstvo
  sl: regenerativno kmetijstvo
  sv: regenerativt jordbruk
  see: agroforestry, organic farming, agroecology, carbon farming, hedge, permaculture
  broader: agriculture

carbon farming:
  bg: въглеродно земеделие
  cs: uhlíkové zemědělství
  da: kulstoflandbrug
  de: Carbon Farming
  el: ανθρακοδεσμευτική γεωργία
  en: carbon farming
  es: agricultura de carbono
  et: süsinikupõllundus
  fi: hiiliviljely
  fr: agriculture du carbone
  ga: feirmeoireacht charbóin
  hr: ugljična poljoprivreda
  hu: karbongazdálkodás
  it: carbon farming
  lt: anglies ūkininkavimas
  lv: oglekļsaistīga lauksaimniecība
  mt: carbon farming
  nl: koolstoflandbouw
  pl: rolnictwo węglowe
  pt: agricultura de carbono
  ro: agricultura carbonului
  sk: uhlíkové poľnohospodárstvo
  sl: ogljično kmetovanje
  sv: kolinlagrande jordbruk
  see: agroforestry, carbon sink, regenerative agriculture, agroecology, hedge, permaculture
  broader: agriculture

agroecology:
  bg: агроекология
  cs: agroekologie
  da: agroøkologi
  de: Agrarökologie
  el: αγροοικολογία
  en: agroecology
  es: agroecología
  et: agroökoloogia
  fi: agroekologia
  fr: agroécologie, agro-écologie
  ga: agra-éiceolaíocht
  hr: agroekologija
  hu: agroökológia
  it: agroecologia
  lt: agroekologija
  lv: agroekoloģija
  mt: agroekoloġija
  nl: agro-ecologie
  pl: agroekologia
  pt: agroecologia
  ro: agroecologie
  sk: agroekológia
  sl: agroekologija
  sv: agroekologi
  see: agroforestry, organic farming, carbon farming, regenerative agriculture, hedge, permaculture
  broader: agriculture

vertical farming:
  bg: вертикално земеделие
  cs: vertikální farma
  da: vertikalt landbrug
  de: Vertical Farming
  el: κάθετη γεωργία
  en: vertical farming
  es: agricultura vertical
  et: vertikaalpõllundus
  fi: kerrosviljely
  fr: ferme verticale
  ga: feirmeoireacht ingearach
  hr: vertikalna poljoprivreda
  hu: vertikális gazdálkodás
  it: agricoltura verticale
  lt: vertikalus ūkininkavimas
  lv: vertikālā lauksaimniecība
  mt: biedja vertikali
  nl: verticale landbouw, vertical farming
  pl: rolnictwo wertykalne
  pt: agricultura vertical
  ro: agricultură verticală
  sk: vertikálne poľnohospodárstvo
  sl: vertikalno kmetijstvo
  sv: vertikal odling
  see: greenhouse, vegetables, hydroponics, urban farming, aquaponics
  see en: indoor farming
  see fr: potager urbain
  see ro: grădini urbane
  broader: agriculture

aquaponics:
  bg: аквапоника
  cs: akvaponie
  da: akvaponik
  de: Aquaponik
  el: ενυδρειοπονία
  en: aquaponics
  es: acuaponía
  et: akvapoonika
  fi: akvaponiikka
  fr: aquaponie
  ga: acvapónaic
  hr: akvaponika
  hu: akvapónia
  it: acquaponica
  lt: akvaponika
  lv: akvaponika
  mt: akwaponika
  nl: aquaponics
  pl: akwaponika
  pt: aquaponia
  ro: acvaponie
  sk: akvapónia
  sl: akvaponika
  sv: akvaponik
  see: vertical farming, hydroponics, aquaculture, urban farming
  broader: hydroponics

hydroponics:
  bg: хидропоника
  cs: hydroponie
  da: hydroponi
  de: Hydroponik, Hydrokultur
  el: υδροπονία, υδροπονική καλλιέργεια
  en: hydroponics
  es: hidroponía, hidropónico, cultivo hidropónico
  et: hüdropoonika
  fi: vesiviljelmä
  fr: hydroponie, culture hors-sol
  ga: hidreapónaic
  hr: hidroponija
  hu: hidropónia, hidropóniák
  it: idroponica
  lt: hidroponika
  lv: hidroponika
  mt: idroponika
  nl: hydrocultuur, hydroponics
  pl: hydroponika, uprawa hydroponiczna
  pt: hidroponia, agricultura hidropónica
  ro: hidroponie
  sk: hydropónia
  sl: hidroponika
  sv: hydroponik
  see: vertical farming, greenhouse, urban farming, aquaponics

urban farming:
  bg: градско земеделие
  cs: městské zemědělství
  da: bylandbrug
  de: urbane Landwirtschaft
  el: αστική γεωργία
  en: urban farming, urban agriculture
  es: agricultura urbana
  et: linnaaiandus
  fi: kaupunkiviljely
  fr: agriculture urbaine
  ga: feirmeoireacht uirbeach
  hr: urbana poljoprivreda
  hu: városi gazdálkodás
  it: agricoltura urbana
  lt: miesto ūkininkavimas
  lv: pilsētas lauksaimniecība
  mt: biedja urbana
  nl: stadslandbouw
  pl: rolnictwo miejskie
  pt: agricultura urbana
  ro: agricultură urbană
  sk: mestské poľnohospodárstvo
  sl: urbano kmetijstvo
  sv: stadsodling
  see: vertical farming, allotment, hydroponics, aquaponics
  broader: agriculture

nuts:
  bg: ядки
  cs: ořechy
  da: nødder
  de: Nüsse
  el: ξηροί καρποί
  en: nuts
  es: frutos secos
  et: pähklid, pähkel
  fi: pähkinät, pähkinä
  fr: fruits à coque
  ga: cnónna, cnó
  hr: orašasti plodovi
  hu: diófélék
  it: frutta a guscio
  lt: riešutai
  lv: rieksti
  mt: ġewż
  nl: ?noten
  pl: orzechy
  pt: frutos de casca rija, frutos secos
  ro: nuci
  sk: orechy
  sl: oreščki
  sv: nötter
  see: fruit, almond, walnut, hazelnut, food, peanut, pistachio, chestnut
  see el: φιστίκια
  broader: food

spices:
  bg: подправки
  cs: koření
  da: krydderier
  de: Gewürze
  el: μπαχαρικά
  en: spices
  es: especias
  et: vürtsid, maitseained, vürts
  fi: mausteet
  fr: épices
  ga: spíosraí, spíosra
  hr: začini
  hu: fűszerek
  it: spezie
  lt: prieskoniai
  lv: garšvielas
  mt: ħwawar
  nl: specerijen
  pl: przyprawy
  pt: especiarias, temperos
  ro: condimente, mirodenii
  sk: koreniny, korenie
  sl: začimbe
  sv: kryddor
  see: food, herbs, salt
  broader: food

herbs:
  bg: ароматни растения
  cs: bylinky, bylina
  da: krydderurter
  de: Kräuter
  el: αρωματικά φυτά, βότανα μαγειρικής
  en: herbs, aromatic plants
  es: hierbas aromáticas, plantas aromáticas
  et: maitsetaimed
  fi: yrtit
  fr: herbes aromatiques, plantes aromatiques, aromates
  ga: luibheanna
  hr: začinsko bilje, aromatično bilje
  hu: fűszernövény
  it: erbe aromatiche, piante aromatiche
  lt: prieskoniniai augalai
  lv: garšaugi
  mt: ħxejjex aromatiċi
  nl: kruiden, tuinkruiden
  pl: zioła
  pt: ervas aromáticas
  ro: plante aromatice
  sk: bylinky, bylina
  sl: zelišča
  sv: örter
  see: spices, medicinal plant, plant, food, salt, saffron
  see bg: черен пипер
  see cs: pepř
  see da: peber
  see de: Pfeffer
  see el: ρίγανη, πιπέρι, βασιλικός
  see en: pepper, basil
  see es: pimienta, pimentón, albahaca
  see fi: pippuri
  see fr: poivre, basilic
  see hr: papar, bilje
  see hu: bors
  see it: basilico, pepe
  see nl: peper
  see pt: pimenta, canela, manjericão
  see ro: piper, busuioc
  see sl: poper
  see sv: peppar

fibre crops:
  bg: влакнодайни култури
  cs: přadné rostliny
  da: fiberplanter
  de: Faserpflanzen
  el: κλωστικά φυτά
  en: fibre crops
  es: cultivos textiles
  et: kiukultuurid
  fi: kuitukasvit
  fr: plantes à fibres, plantes textiles
  ga: barra snáithín
  hr: predivo bilje
  hu: rostnövény
  it: piante tessili
  lt: pluoštiniai augalai
  lv: šķiedraugi
  mt: għelejjel tal-fibra
  nl: vezelgewassen
  pl: rośliny włókniste
  pt: plantas têxteis
  ro: plante textile
  sk: priadne rastliny
  sl: predivnice
  sv: spånadsväxter
  see: flax, hemp, cotton, textile, crop, wool
  see cs: lněný
  see en: linen
  see pt: fibras naturais
  broader: crop

biomass:
  bg: биомаса
  cs: biomasa
  da: biomasse
  de: Biomasse
  el: βιομάζα
  en: biomass
  es: biomasa
  et: biomass
  fi: biomassa
  fr: biomasse
  ga: bithmhais
  hr: biomasa
  hu: biomassza
  it: biomassa, biomasse
  lt: biomasė
  lv: biomasa
  mt: bijomassa
  nl: biomassa
  pl: biomasa
  pt: biomassa
  ro: biomasă
  sk: biomasa
  sl: biomasa
  sv: biomassa
  see: bioenergy, bioeconomy, straw, energy crops, crop
  see de: nachwachsende Rohstoffe
  see en: crop residues
  see es: residuos agrícolas
  see et: puitmass
  see fr: résidus agricoles, biosourcé
  see it: scarti agricoli
  see pl: drewno energetyczne
  see pt: resíduos agrícolas

bioeconomy:
  bg: биоикономика
  cs: bioekonomika
  da: bioøkonomi
  de: Bioökonomie
  el: βιοοικονομία
  en: bioeconomy
  es: bioeconomía
  et: biomajandus
  fi: biotalous, biotalouden
  fr: bioéconomie
  ga: bithgheilleagar
  hr: biogospodarstvo
  hu: biogazdaság
  it: bioeconomia
  lt: bioekonomika
  lv: bioekonomika
  mt: bijoekonomija
  nl: bio-economie
  pl: biogospodarka
  pt: bioeconomia
  ro: bioeconomie
  sk: biohospodárstvo
  sl: biogospodarstvo
  sv: bioekonomi
  see: biomass, straw

farm income:
  bg: доходи в земеделието
  cs: příjmy zemědělců
  da: landbrugets indtjening
  de: Agrareinkommen, Betriebsergebnisse der Landwirtschaft
  el: γεωργικό εισόδημα, αγροτικό εισόδημα
  en: farm income, farm profits, farm earnings
  es: renta agraria, ingresos agrarios, renta de agricultores
  et: põllumajandusettevõtete sissetulek
  fi: maatalouden tulokehitys
  fr: revenu agricole, résultats économiques des exploitations, revenu des agriculteurs
  ga: ioncam feirme
  hr: dohodak u poljoprivredi
  hu: mezőgazdasági jövedelem
  it: reddito agricolo, reddito degli agricoltori
  lt: ūkių pajamos
  lv: lauku saimniecību ienākumi
  mt: dħul tal-farms, dħul agrikolu
  nl: landbouwinkomen, inkomen landbouwbedrijven
  pl: dochody rolników, dochód rolniczy
  pt: rendimento agrícola, rendimento dos agricultores, renda agrícola
  ro: venit agricol, venituri din agricultură
  sk: príjmy v poľnohospodárstve
  sl: dohodek v kmetijstvu
  sv: jordbrukets lönsamhet, jordbruksföretagarnas inkomst
  see: farm, agricultural subsidies, farm accountancy data
  broader: income

farm accountancy data:
  bg: СЗСИ
  cs: zemědělská účetní datová síť, FADN
  da: landbrugsregnskab, FADN
  de: Testbetriebsnetz, FADN
  el: ΔΙΓΕΛΠ
  en: farm accountancy data, FADN
  es: red contable agraria, RECAN
  et: FADN
  fi: kannattavuuskirjanpito, kannattavuuskirjanpidon
  fr: RICA
  ga: FADN
  hr: FADN
  hu: tesztüzemi rendszer, FADN
  it: RICA
  lt: ŪADT
  lv: SUDAT
  mt: FADN
  nl: Bedrijveninformatienet, FADN
  pl: FADN
  pt: RICA
  ro: RICA
  sk: FADN
  sl: FADN
  sv: FADN
  see: farm income
  broader: agricultural statistics

agricultural insurance:
  bg: застраховане на реколтата
  cs: pojištění úrody, zemědělské pojištění
  da: afgrødeforsikring, landbrugsforsikring
  de: Ernteversicherung
  el: ασφάλιση αγροτικής παραγωγής, αγροτική ασφάλιση
  en: crop insurance, agricultural insurance
  es: seguro agrario, seguro de cosecha
  et: saagikindlustus, põllumajanduskindlustus, põllukindlustus, saagikindlustused, põllumajanduskindlustused, põllukindlustused
  fi: satovahinkovakuutus, satovahinkovakuutuksen
  fr: assurance récolte, assurance agricole
  ga: árachas barr
  hr: osiguranje usjeva
  hu: agrárbiztosítás, mezőgazdasági biztosítás
  it: assicurazione agricola, assicurazione raccolto
  lt: pasėlių draudimas
  lv: sējumu apdrošināšana
  mt: assigurazzjoni tal-uċuħ
  nl: oogstverzekering, brede weersverzekering
  pl: ubezpieczenie upraw, ubezpieczenie rolnicze, ubezpieczenie upraw rolnych
  pt: seguro de colheitas, seguro agrícola
  ro: asigurare agricolă, asigurarea culturilor
  sk: poistenie úrody, poľnohospodárske poistenie
  sl: zavarovanje kmetijske proizvodnje, zavarovanje posevkov
  sv: skördeförsäkring
  see: farm, harvest
  see de: Hagelversicherung, Ernteausfall
  see el: ΕΛΓΑ, αποζημιώσεις αγροτών
  see en: crop loss
  see es: Agroseguro, pérdida de cosecha
  see fi: satovahinko, satovahingon
  see fr: calamités agricoles, assurance grêle
  see hr: štete u poljoprivredi
  see hu: agrárkár-enyhítés
  see it: assicurazione grandine
  see pl: szkody w uprawach
  see sv: skördeskada
  broader: insurance

farm shop:
  bg: покупка от фермата
  cs: prodej ze dvora, ze dvora, farmářský obchod
  da: gårdbutik, stalddørssalg
  de: Hofladen, Direktvermarktung, Ab-Hof-Verkauf, Bauernladen
  el: πώληση από τον παραγωγό
  en: farm shop, direct sales, buy from farmer
  es: venta directa
  et: talupood, otsemüük talust, talupoed
  fi: suoramyynti, tilamyymälä, tilamyynti, suoraan tilalta, suoramyynnin
  fr: vente à la ferme, vente directe, magasin de producteurs
  ga: siopa feirme
  hr: izravna prodaja poljoprivrednih proizvoda
  hu: termelői értékesítés, termelői bolt
  it: vendita diretta, spaccio aziendale
  lt: ūkio parduotuvė
  lv: tiešā pirkšana
  mt: bejgħ dirett mir-razzett
  nl: boerderijwinkel, boerderijverkoop, rechtstreeks van boer
  pl: sprzedaż bezpośrednia żywności, rolniczy handel detaliczny, kup od rolnika
  pt: venda direta
  ro: vânzare directă de la producător
  sk: predaj z dvora, z dvora, farmársky obchod
  sl: prodaja na kmetiji, kmetija prodaja
  sv: gårdsbutik, gårdsförsäljning
  see: farm, local produce, short supply chain, producers' market, food, community-supported agriculture
  see bg: от производител, домашни продукти, фермерска храна
  see cs: bedýnky
  see da: vejbod
  see el: αγροτικά προϊόντα, παραδοσιακά προϊόντα
  see et: talutoodang
  see fi: REKO, lähiruokatori
  see fr: panier paysan
  see ga: bia feirme
  see hr: od proizvođača, domaća hrana, OPG dostava
  see hu: háztáji, termelőtől
  see lt: produktai iš ūkio, kaimiški produktai
  see lv: lauku labumi, mājražotāji, lauku produkti
  see mt: prodotti Maltin
  see nl: streekwinkel
  see pl: jedzenie od rolnika
  see pt: cabaz de produtos
  see ro: produse de la țară, producători locali
  see sl: domači izdelki
  see sv: REKO-ring

short supply chain:
  bg: къса верига на доставки
  cs: krátký dodavatelský řetězec
  da: korte forsyningskæder
  de: kurze Lieferketten
  el: βραχεία αλυσίδα εφοδιασμού
  en: short supply chain, farm-to-table
  es: circuito corto
  et: lühike tarneahel
  fi: lyhyt toimitusketju
  fr: circuits courts
  ga: slabhra soláthair gearr
  hr: kratki lanac opskrbe
  hu: rövid ellátási lánc
  it: filiera corta
  lt: trumpoji maisto grandinė
  lv: īsā piegādes ķēde
  mt: katina tal-provvista qasira
  nl: korte keten
  pl: krótki łańcuch dostaw
  pt: cadeias curtas
  ro: lanț scurt
  sk: krátky dodávateľský reťazec
  sl: kratke verige
  sv: korta livsmedelskedjor
  see: farm shop, local produce, producers' market

fishing quota:
  bg: риболовна квота
  cs: rybolovné kvóty
  da: fiskekvote, kvoter for fiskeri
  de: Fangquote
  el: αλιευτική ποσόστωση
  en: fishing quota, total allowable catch, TAC
  es: cuota de pesca, TAC, cupo de pesca
  et: püügikvoot, püügikvoodi
  fi: kalastuskiintiö
  fr: quota de pêche
  ga: cuóta iascaireachta
  hr: ribolovna kvota
  hu: halászati kvóta
  it: quota di pesca
  lt: žvejybos kvota
  lv: zvejas kvota
  mt: kwota tas-sajd
  nl: visquotum
  pl: kwota połowowa, limity połowowe
  pt: quota de pesca
  ro: cotă de pescuit
  sk: rybolovná kvóta
  sl: ribolovna kvota
  sv: fiskekvot
  see: fishery, fishing vessel, ship, fishing fleet
  see fr: chalutier

crop monitoring:
  bg: мониторинг на посевите
  cs: monitoring plodin
  da: afgrødeovervågning, satellitbilleder af marker
  de: Satellitenüberwachung der Felder, Flächenmonitoring
  el: παρακολούθηση καλλιεργειών
  en: crop monitoring
  es: seguimiento de cultivos
  et: põllukultuuride seire
  fi: kasvustojen seuranta
  fr: suivi des cultures
  ga: monatóireacht barr
  hr: praćenje usjeva
  hu: növénymonitoring
  it: monitoraggio delle colture
  lt: pasėlių stebėsena
  lv: sējumu monitorings
  mt: monitoraġġ tal-għelejjel
  nl: gewasmonitoring
  pl: monitoring upraw
  pt: monitorização de culturas
  ro: monitorizarea culturilor
  sk: monitoring plodín
  sl: spremljanje posevkov
  sv: grödövervakning
  see: precision farming, satellite image, vegetation index, normalised difference vegetation index, crop, yield forecast, remote sensing, earth observation

yield forecast:
  bg: прогноза за реколтата
  cs: odhad sklizně
  da: høstprognose
  de: Ernteprognose
  el: πρόβλεψη σοδειάς
  en: yield forecast
  es: previsión de cosecha
  et: saagiprognoos
  fi: satoennuste
  fr: prévision de récolte
  ga: réamhaisnéis toraidh
  hr: prognoza prinosa
  hu: termésbecslés
  it: previsione del raccolto
  lt: derliaus prognozė
  lv: ražas prognoze
  mt: tbassir tal-ħsad
  nl: oogstraming
  pl: prognoza plonów
  pt: previsão de colheita
  ro: prognoza recoltei
  sk: odhad úrody
  sl: napoved pridelka
  sv: skördeprognos, skördeuppskattning
  see: crop monitoring, crop yield, harvest, vegetation index, normalised difference vegetation index
  broader: prediction

normalised difference vegetation index:
  bg: NDVI
  cs: NDVI
  da: NDVI
  de: NDVI
  el: NDVI
  en: NDVI
  es: NDVI
  et: NDVI
  fi: NDVI
  fr: NDVI
  ga: NDVI
  hr: NDVI
  hu: NDVI
  it: NDVI
  lt: NDVI
  lv: NDVI
  mt: NDVI
  nl: NDVI
  pl: NDVI
  pt: NDVI
  ro: NDVI
  sk: NDVI
  sl: NDVI
  sv: NDVI
  see: crop monitoring, vegetation index, remote sensing, yield forecast
  broader: vegetation index

sweets:
  bg: сладкиши, бонбони
  cs: cukrovinky, sladkosti, bonbony
  da: slik, konfekture, bolsjer
  de: Süßwaren, Süßigkeiten, Bonbons
  el: γλυκά, ζαχαρώδη
  en: sweets, confectionery, candy
  es: dulces, confitería, caramelos, golosinas
  et: maiustused, kommid
  fi: makeiset, karkki
  fr: confiserie, bonbons
  ga: milseáin, milseán
  hr: slatkiši, bomboni
  hu: édesség, cukorka, cukorkák
  it: dolciumi, confetteria, dolci, caramelle
  lt: saldainiai, saldumynai
  lv: saldumi, konfektes
  mt: ħelu
  nl: snoep, zoetwaren, snoepgoed
  pl: słodycze, cukierki
  pt: doces, confeitaria, rebuçados
  ro: dulciuri, bomboane
  sk: sladkosti, cukrovinky, cukríky
  sl: slaščice, sladkarije, bonboni
  sv: godis, konfektyr, lösgodis
  see: sugar, chocolate, cake, biscuit, food, ice cream, pastry shop
  see cs: zákusky
  see da: slikbutik
  see et: kondiiter
  see fr: chocolatier
  see it: cioccolatini
  see lt: konditerija
  see mt: ħelwa
  see sk: zákusky
  broader: food

animal breeding:
  bg: развъждане
  cs: plemenitba, plemeniteb
  da: husdyravl, avl
  de: Tierzucht
  el: γενετική βελτίωση ζώων
  en: animal breeding
  es: mejora genética animal, reproducción animal
  et: tõuaretus
  fi: kotieläinjalostus, eläinjalostus, kotieläinjalostuksen
  fr: sélection animale, reproduction animale
  ga: pórú ainmhithe
  hr: uzgoj životinja
  hu: állatnemesítés, tenyészteni
  it: miglioramento genetico animale, riproduzione animale
  lt: gyvulių veislininkystė
  lv: ciltsdarbs
  mt: tnissil tal-annimali
  nl: fokkerij, fokken
  pl: hodowla zarodowa
  pt: melhoramento animal, reprodução animal
  ro: ameliorarea animalelor, reproducție animală
  sk: plemenárstvo
  sl: selekcija živali
  sv: djuravel, uppfödning, avel
  see: livestock, animal breed, herd book, artificial insemination, genetics
  see da: avlsdyr, opdrætter
  see de: Zuchtwert, Züchter
  see el: ζωοτεχνία
  see en: breeds
  see es: criador
  see fi: kasvattaja
  see fr: éleveur sélectionneur, pedigree
  see hu: tenyésztő, tenyészet, tenyészeti
  see it: fecondazione artificiale bovini
  see nl: fokker
  see pl: hodowla bydła, inseminacja krów
  see pt: raças autóctones

herd book:
  bg: племенна книга
  cs: plemenná kniha
  da: stambog
  de: Herdbuch, Zuchtbuch
  el: γενεαλογικό βιβλίο
  en: herd book, stud book
  es: libro genealógico
  et: tõuraamat, tõuraamatu
  fi: kantakirja
  fr: livre généalogique
  ga: leabhar tréada
  hr: matična knjiga
  hu: törzskönyv
  it: libro genealogico
  lt: kilmės knyga
  lv: ciltsgrāmata
  mt: ktieb tar-razza
  nl: stamboek
  pl: księga hodowlana, ksiąg hodowlanych
  pt: livro genealógico
  ro: registru genealogic
  sk: plemenná kniha
  sl: rodovniška knjiga
  sv: stambok, stamböcker
  see: animal breeding, animal breed, artificial insemination, farm management software

artificial insemination:
  bg: изкуствено осеменяване
  cs: inseminace
  da: insemination
  de: Besamung
  el: τεχνητή σπερματέγχυση
  en: artificial insemination
  es: inseminación artificial
  et: seemendus
  fi: keinosiemennys, keinosiemennyksen
  fr: insémination
  ga: inseamhnú saorga
  hr: umjetno osjemenjivanje
  hu: mesterséges termékenyítés
  it: inseminazione artificiale
  lt: sėklinimas
  lv: mākslīgā apsēklošana
  mt: inseminazzjoni artifiċjali
  nl: kunstmatige inseminatie
  pl: inseminacja
  pt: inseminação artificial
  ro: însămânțare artificială
  sk: inseminácia, inseminácií
  sl: osemenjevanje
  sv: seminering
  see: animal breeding, herd book, animal breed

grain storage:
  bg: зърнохранилище, силоз
  cs: obilní silo, sklad obilí, sýpka, sýpek
  da: kornlager, kornsilo
  de: Getreidelager, Getreidesilo, ?Silo, Getreidespeicher, Getreidelagerung
  el: σιλό, αποθήκευση σιτηρών, αποθήκη σιτηρών
  en: grain storage, grain silo, ?silo
  es: almacenamiento de cereales, silo de grano, ?silo
  et: viljahoidla
  fi: viljavarasto, viljasiilo
  fr: silo à grains, stockage des céréales, silo, silos
  ga: stóráil gráin
  hr: silos, skladištenje žitarica
  hu: gabonatároló, gabonasiló
  it: stoccaggio dei cereali, silo per cereali, ?silo
  lt: grūdų sandėlis, grūdų saugykla
  lv: graudu glabātava, graudu tornis
  mt: ħżin tal-qamħ, sajlo
  nl: graanopslag, graansilo
  pl: magazyn zbożowy, elewator zbożowy, silos, elewator
  pt: armazenamento de cereais, silo de cereais, ?silo
  ro: siloz, depozit de cereale, silozuri, depozitare cereale
  sk: obilné silo, sklad obilia
  sl: silos, skladiščenje žita
  sv: spannmålslager, spannmålssilo
  see: cereals, warehouse
  see et: silotorn
  see ga: sadhlann, sadhlainne, sadhlanna
  see it: essiccatoio

seasonal farm work:
  bg: сезонни работници
  cs: sezónní práce v zemědělství, brigáda na sklizeň
  da: sæsonarbejde i landbruget, høstarbejde
  de: Saisonarbeit Landwirtschaft, Erntehelfer
  el: εποχικοί εργάτες γης, εργάτες γης, εργόσημο
  en: seasonal farm work, harvest workers
  es: temporeros, trabajo agrícola temporal, jornaleros
  et: hooajatöö põllumajanduses
  fi: maatalouden kausityö, kausityöntekijä
  fr: travail saisonnier agricole, saisonniers agricoles, emploi saisonnier agricole
  ga: obair fheirme shéasúrach
  hr: sezonski rad u poljoprivredi, sezonski radnici
  hu: mezőgazdasági idénymunka
  it: lavoro stagionale agricolo, braccianti agricoli, bracciante, stagionali agricoli
  lt: sezoniniai darbai žemės ūkyje, sezoniniai darbuotojai
  lv: sezonas darbi lauksaimniecībā, sezonas strādnieki
  mt: xogħol staġjonali fl-għelieqi
  nl: seizoensarbeid landbouw, seizoenarbeiders
  pl: praca sezonowa w rolnictwie, pracownicy sezonowi, praca przy zbiorach
  pt: trabalho agrícola sazonal, trabalhadores sazonais
  ro: zilieri, muncă sezonieră în agricultură
  sk: sezónne práce v poľnohospodárstve
  sl: sezonsko delo v kmetijstvu, sezonski delavci
  sv: säsongsarbete i jordbruket, säsongsarbetare
  see: farm, temporary work
  broader: seasonal work
  see bg: бране на плодове, бране на ягоди
  see cs: sběr jahod
  see de: Spargelstecher
  see el: μετακλητοί εργάτες
  see en: farm labour, fruit picking, fruit picker
  see es: recogida de fruta
  see fr: main-d'œuvre agricole, vendangeur, cueilleur
  see hr: berba jabuka, branje voća
  see hu: gyümölcsszedés
  see it: raccolta frutta lavoro
  see nl: aspergestekers, plukkers
  see pl: zbieranie truskawek
  see pt: apanha da fruta, trabalhadores agrícolas
  see ro: cules de fructe, culegători
  see sk: zber jahôd
  see sl: obiranje jabolk, delo v sadovnjaku

agritourism:
  bg: агротуризъм, почивка на село
  cs: agroturistika, dovolená na statku, dovolená na farmě
  da: bondegårdsferie, landboturisme
  de: Urlaub auf dem Bauernhof, Agrotourismus, Ferienhof
  el: αγροτουρισμός, αγροτικός τουρισμός
  en: agritourism, farm holidays, farm stay
  es: agroturismo, turismo agrario
  et: maaturism, turismitalu
  fi: maatilamatkailu
  fr: agritourisme, accueil à la ferme, vacances à la ferme, agrotourisme
  ga: agraturasóireacht
  hr: agroturizam, odmor na selu, seosko domaćinstvo
  hu: agroturizmus
  it: agriturismo, vacanza in fattoria
  lt: kaimo turizmas, kaimo turizmo sodyba
  lv: agrotūrisms, atpūta laukos
  mt: agrituriżmu
  nl: hoevetoerisme, vakantieboerderij, agrotoerisme
  pl: agroturystyka, gospodarstwo agroturystyczne
  pt: agroturismo
  ro: agroturism, vacanță la țară, pensiune agroturistică
  sk: agroturistika, dovolenka na gazdovstve
  sl: turistična kmetija, turizem na kmetiji, počitnice na kmetiji
  sv: bo på lantgård, bondgårdssemester
  see: tourism, farm, rural tourism, educational farm
  see bg: къща на село
  see fr: gîte rural
  see lt: sodyba kaime, kaimo sodybos
  see lv: lauku mājas
  see nl: kamperen bij de boer, boerderijcamping
  see pl: wczasy pod gruszą
  see pt: turismo no espaço, turismo de habitação
  broader: rural tourism

animal transport:
  bg: транспорт на животни
  cs: přeprava zvířat
  da: dyretransport
  de: Tiertransport, Viehtransport
  el: μεταφορά ζώων
  en: animal transport, live animal transport
  es: transporte de animales, transporte de ganado, transporte de animales vivos
  et: loomade vedu, loomavedu, loomade veo, loomaveo
  fi: eläinkuljetus, eläinkuljetuksen
  fr: transport d'animaux, transport de bétail, transport d'animaux vivants
  ga: iompar ainmhithe
  hr: prijevoz životinja
  hu: állatszállítás
  it: trasporto di animali, trasporto animali vivi
  lt: gyvūnų vežimas
  lv: dzīvnieku pārvadāšana
  mt: trasport tal-annimali
  nl: diertransport, veetransport
  pl: transport zwierząt
  pt: transporte de animais, transporte de gado, transporte de animais vivos
  ro: transportul animalelor, transport animale vii
  sk: preprava zvierat
  sl: prevoz živali
  sv: djurtransport
  see: livestock, animal welfare

weed control:
  bg: борба с плевелите
  cs: hubení plevele
  da: ukrudtsbekæmpelse
  de: Unkrautbekämpfung
  el: ζιζανιοκτονία
  en: weed control
  es: control de malezas
  et: umbrohutõrje
  fi: rikkakasvien torjunta
  fr: désherbage, désherber
  ga: rialú fiailí
  hr: suzbijanje korova
  hu: gyomirtás
  it: diserbo
  lt: piktžolių naikinimas
  lv: nezāļu apkarošana
  mt: kontroll tal-ħaxix ħażin
  nl: onkruidbestrijding
  pl: zwalczanie chwastów, odchwaszczanie
  pt: controlo de infestantes, mondar
  ro: combaterea buruienilor, plivit
  sk: ničenie buriny
  sl: zatiranje plevela
  sv: ogräsbekämpning, rensa ogräs
  see: weeds, herbicide, crop, pesticide, ragweed, giant hogweed
  see en: invasive weeds
  see es: desbroce, herbicida natural
  see pt: herbicida caseiro, limpeza de terrenos

weeds:
  bg: плевели
  cs: plevel
  da: ukrudt
  de: Unkraut
  el: ζιζάνια, ζιζάνιο
  en: weeds
  es: malas hierbas, ?hierbas
  et: umbrohi
  fi: rikkakasvit
  fr: mauvaises herbes, adventices
  ga: fiailí, fiaile
  hr: korovi
  hu: gyomnövény
  it: erbe infestanti, erbacce
  lt: piktžolės
  lv: nezāles
  mt: ħaxix ħażin
  nl: onkruid
  pl: chwasty
  pt: ervas daninhas, infestantes
  ro: buruieni
  sk: burina
  sl: pleveli
  sv: ogräs
  see: weed control, ragweed

farm building:
  bg: селскостопанска постройка
  cs: hospodářská budova
  da: landbrugsbygning
  de: landwirtschaftliches Gebäude
  el: αγροτικό κτίσμα
  en: farm building
  es: nave agrícola
  et: farmihoone
  fi: maatilarakennus, maatilarakennuksen
  fr: bâtiment agricole, hangar agricole
  ga: foirgneamh feirme
  hr: gospodarska zgrada
  hu: mezőgazdasági épület, gazdasági épület
  it: fabbricato rurale, capannone agricolo
  lt: ūkinis pastatas
  lv: lauku ēka
  mt: bini agrikolu
  nl: landbouwgebouw
  pl: budynek gospodarczy
  pt: construção agrícola
  ro: construcție agricolă, hală agricolă
  sk: hospodárska budova
  sl: gospodarsko poslopje
  sv: ekonomibyggnad
  see: farm, animal shed, barn, livestock, cowshed
  broader: building
  see bg: краварници
  see da: staldbyggeri
  see de: Stallbau
  see et: lauda ehitus
  see fi: talli, sikala
  see hr: svinjac
  see hu: magtár
  see lt: ferma
  see pl: chlew, stajnia, stajen
  see pt: armazém agrícola, currais
  see ro: saivan
  see sl: kozolec, kozolca

animal shed:
  bg: обор
  cs: stáj, chlév
  da: stald, staldbygning
  de: Stall, Viehstall
  el: στάβλος, κτηνοτροφικές εγκαταστάσεις
  en: animal shed, livestock housing, ?stable
  es: establo, ?cuadra, nave ganadera
  et: laut
  fi: karjasuoja, navetta
  fr: étable
  ga: stábla, cró
  hr: staja, štala
  hu: istálló
  it: stalla
  lt: tvartas
  lv: kūts, kūtis
  mt: stalla
  nl: stal, stallen
  pl: obora, budynek inwentarski
  pt: estábulo, curral
  ro: grajd, grajduri
  sk: maštaľ, chliev, stajňa
  sl: hlev, štala
  sv: ladugård, stall
  see: farm building, livestock, barn
  broader: farm building

agricultural trade:
  bg: търговия със селскостопански стоки
  cs: agrární zahraniční obchod
  da: handel med landbrugsvarer
  de: Agrarhandel
  el: εμπόριο αγροτικών προϊόντων
  en: agricultural trade
  es: comercio agroalimentario
  et: põllumajandustoodete kaubandus
  fi: maataloustuotteiden kauppa
  fr: commerce agroalimentaire
  ga: trádáil agraibhia
  hr: trgovina poljoprivrednim proizvodima
  hu: agrárkereskedelem, agrárkereskedelmi
  it: commercio agroalimentare
  lt: prekyba žemės ūkio produktais
  lv: lauksaimniecības preču tirdzniecība
  mt: kummerċ agrikolu
  nl: agrarische handel
  pl: handel rolno-spożywczy
  pt: comércio agroalimentar
  ro: comerț cu produse agricole
  sk: agropotravinársky obchod
  sl: trgovina s kmetijskimi proizvodi
  sv: handel med jordbruksvaror
  see: foreign trade, agricultural prices, food exports
  see en: agri-food imports

food exports:
  bg: износ на храни
  cs: vývoz potravin
  da: fødevareeksport
  de: Agrarexport, Lebensmittelexport
  el: εξαγωγές τροφίμων, εξαγωγές αγροτικών προϊόντων
  en: food exports, agricultural exports
  es: exportación agroalimentaria
  et: toidueksport, toiduekspordi
  fi: elintarvikevienti, elintarvikeviennin
  fr: exportations agricoles
  ga: onnmhairí bia
  hr: izvoz hrane
  hu: élelmiszerexport, agrárexport, élelmiszerexportok
  it: export agroalimentare
  lt: maisto eksportas
  lv: pārtikas eksports
  mt: esportazzjoni tal-ikel
  nl: landbouwexport
  pl: eksport żywności
  pt: exportações agrícolas
  ro: export agroalimentar
  sk: vývoz potravín
  sl: izvoz hrane
  sv: livsmedelsexport
  see: agricultural trade, exports
  broader: exports

baby food:
  bg: бебешка храна
  cs: kojenecká výživa, dětská výživa
  da: babymad
  de: Babynahrung, Säuglingsnahrung
  el: βρεφική τροφή
  en: baby food
  es: alimentación infantil
  et: imikutoit, beebitoit, imikutoidu
  fi: lastenruoka, vauvanruoka, lastenruoan
  fr: aliments pour bébé
  ga: bia leanaí
  hr: hrana za dojenčad, dječja hrana
  hu: bébiétel
  it: alimenti per l'infanzia
  lt: kūdikių maistas
  lv: zīdaiņu pārtika, bērnu pārtika
  mt: ikel tat-trabi
  nl: babyvoeding, zuigelingenvoeding
  pl: żywność dla niemowląt
  pt: alimentação infantil
  ro: hrană pentru bebeluși, mâncare pentru bebeluși
  sk: dojčenská výživa, detská výživa
  sl: hrana za dojenčke
  sv: barnmat
  see: food, nutrition, infant formula, breastfeeding, paediatrics, breast milk, milk powder
  see bg: бебешки пюрета
  see cs: Sunar, příkrmy
  see da: grød
  see de: Babybrei
  see el: παιδική διατροφή
  see en: baby bottle
  see es: papillas, biberón
  see et: imikutoitu
  see fi: soseet
  see fr: petits pots, biberon
  see hr: kašice
  see it: omogeneizzati, biberon
  see pl: kaszki
  see pt: biberão
  see ro: biberon
  see sk: príkrmy, Sunar
  see sl: kašica
  see sv: välling, barnmatsburkar
  broader: food

infant formula:
  bg: адаптирано мляко, мляко за бебета
  cs: kojenecké mléko
  da: modermælkserstatning
  de: Säuglingsmilch
  el: βρεφικό γάλα
  en: infant formula, baby milk, formula milk
  es: leche infantil, leche de fórmula
  et: imiku piimasegu
  fi: äidinmaidonkorvike
  fr: lait infantile
  ga: bainne foirmle
  hr: mliječna formula
  hu: tápszer, babatápszer
  it: latte artificiale
  lt: mišinukas kūdikiams, kūdikių mišinys
  lv: zīdaiņu maisījums, piena maisījums
  mt: formula tat-trabi
  nl: flesvoeding
  pl: mleko modyfikowane, mleko dla niemowląt
  pt: leite para bebés
  ro: lapte pentru bebeluși
  sk: dojčenské mlieko
  sl: mleko za dojenčke
  sv: modersmjölksersättning
  see: baby food, breastfeeding, breast milk, milk powder
  broader: baby food
