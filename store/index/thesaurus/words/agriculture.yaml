# Agriculture: farming, crops, livestock, food, forestry, fishery, soil.

agriculture:
  bg: земеделие, селско стопанство, земеделски, аграрен, селскостопански, агро, аграрни
  cs: zemědělství, zemědělský, agrární
  da: landbrug, landbrugserhverv, landmænd
  de: Landwirtschaft, Agrar
  el: ?γεωργία, αγροτικός τομέας, γεωργικός, ?αγρότες
  en: agriculture, farming, agri
  es: agricultura, sector agrario, agrícola, agrario, agropecuario, campo agrícola
  et: põllumajandus, põllumajanduslik, põlluharimine, põllumees, põlluharimise
  fi: maatalous, viljely, maanviljely, maatalouden
  fr: agriculture, agricole
  ga: talmhaíocht, feirmeoireacht, talmhaí, saothrú talún, talmhaíochta
  hr: poljoprivreda, poljoprivredni, agrar, agro
  hu: mezőgazdaság, agrár, agrárium, gazdák, földművelés, agráriumok
  it: agricoltura, agricolo, agraria
  lt: žemės ūkis, žemdirbystė, agrarinis
  lv: lauksaimniecība, lauksaimniecisks, zemkopība, agrārs
  mt: agrikoltura, biedja, agrikolu, għelieqi
  nl: landbouw, agrarisch, landbouwers
  pl: rolnictwo, rolniczy, rolny, agro
  pt: agricultura, agrícola, lavoura, agropecuária
  ro: agricultură, agricol, agrar
  sk: poľnohospodárstvo, poľnohospodársky, agro, roľnícky
  sl: kmetijstvo, kmetijski, agro, kmetovanje
  sv: jordbruk, lantbruk, jordbruksnäring, bönder
  see: farm, crop, livestock

farm:
  bg: земеделско стопанство, ферма, земеделски производител, фермер, земеделец, земеделци
  cs: zemědělský podnik, farma, zemědělec, statek, farmář, sedlák, zemědělci
  da: gård, landbrugsbedrift, landmand, bondegård, landbrugsejendom, bonde
  de: Bauernhof, landwirtschaftlicher Betrieb, Landwirt, ?Hof, Landwirtschaftsbetrieb, Bauer, Bauern
  el: αγρόκτημα, αγροτική εκμετάλλευση, ?αγρότης, φάρμα, χωράφι, κτήμα
  en: farm, farmer, agricultural holding, farmhouse, smallholding, ranch
  es: explotación agraria, granja, agricultor, explotación agrícola, finca agrícola
  et: talu, põllumajandusettevõte, talunik, farm, talupidaja, põllumehed, ?põld
  fi: maatila, maanviljelijä, viljelijä, farmi, maajussi, maatalousyrittäjä
  fr: exploitation agricole, ferme, agriculteur, agricultrice, paysan, fermier
  ga: feirm, feirmeoir, feirmeoirí, feirmeacha, feirme, feirmeora
  hr: poljoprivredno gospodarstvo, farma, poljoprivrednik, OPG, obiteljsko gospodarstvo, poljoprivrednici, imanje
  hu: farm, gazdálkodó, őstermelő, tanya, gazda, farmok
  it: azienda agricola, fattoria, agricoltore, contadino, imprenditore agricolo, coltivatore diretto
  lt: ūkininkas, ūkininko ūkis, žemės ūkio valda, žemdirbys
  lv: saimniecība, zemnieku saimniecība, lauksaimnieks, zemnieks, ferma
  mt: razzett, azjenda agrikola, bidwi, bdiewa, farm, irziezet, għalqa
  nl: boerderij, landbouwbedrijf, boer, boerenbedrijf, hoeve, landbouwbedrijven, boerenbedrijven
  pl: gospodarstwo rolne, rolnik, ?gospodarstwo, rolnicy, ferma
  pt: exploração agrícola, agricultor, ?quinta, herdade, fazenda, exploração agropecuária
  ro: fermă, exploatație agricolă, fermier, gospodărie agricolă, agricultor
  sk: farma, poľnohospodársky podnik, farmár, gazdovstvo, roľník, gazda, roľníci
  sl: kmetija, kmetijsko gospodarstvo, kmet, kmetje, kmetija na podeželju, posestvo
  sv: gård, jordbruksföretag, lantbrukare, bondgård, lantgård
  see: agriculture, agricultural land

agricultural land:
  bg: земеделска земя, ниви, обработваема земя, орна земя, ?поле
  cs: zemědělská půda, orná půda, pole, LPIS, zemědělský pozemek, ?role
  da: landbrugsjord, mark, markblok, ager, landbrugsareal
  de: Ackerland, landwirtschaftliche Fläche, Feldblock, Acker, ?Felder, Agrarfläche, Ackerflächen
  el: γεωργική γη, αγροτεμάχιο, καλλιεργήσιμη γη, αγροτική γη
  en: agricultural land, farmland, arable land, field parcel, cropland, arable fields, LPIS
  es: tierra agrícola, parcela agrícola, SIGPAC, tierra de cultivo, fincas rústicas, terreno rústico, recinto SIGPAC
  et: põllumaa, haritav maa, põllumassiiv, põllud
  fi: peltolohko, maatalousmaa, pelto, viljelymaa, peltoala, pellon
  fr: terres agricoles, parcelle agricole, RPG, terre arable, terres cultivables, ?champs
  ga: talamh talmhaíochta, talamh curaíochta, páirceanna, talamh feirme, gort
  hr: poljoprivredno zemljište, ARKOD, oranica, obradivo zemljište
  hu: termőföld, mezőgazdasági terület, szántó, MePAR, szántóföld, ?föld, termőföldek
  it: terreno agricolo, superficie agricola, particella agricola, campi coltivati, SAU
  lt: žemės ūkio naudmenos, ariama žemė, dirbama žemė, laukai
  lv: lauksaimniecības zeme, aramzeme, lauku bloks, lauki, tīrums, lauksaimniecībā izmantojamā zeme, lauksaimniecības zemju
  mt: art agrikola, raba', għelieqi tal-bdiewa, art għall-biedja
  nl: landbouwgrond, landbouwperceel, akker, akkerland
  pl: grunty rolne, użytki rolne, działka rolna, pole uprawne, ziemia rolna, działek rolnych, grunty orne
  pt: terreno agrícola, parcela agrícola, terra arável, parcelário, iSIP, terra de cultivo
  ro: teren agricol, teren arabil, parcelă agricolă, terenuri agricole, pământ agricol, extravilan, teren extravilan
  sk: poľnohospodárska pôda, orná pôda, poľnohospodársky pozemok, pole s plodinami
  sl: kmetijsko zemljišče, njiva, GERK, kmetijska zemlja, ?polje
  sv: jordbruksmark, åkermark, jordbruksblock, åker, åkrar, åkerareal
  see: farm, soil, agricultural subsidies

agricultural subsidies:
  bg: земеделски субсидии, директни плащания, ОСП, субсидии за земеделие, ДФЗ, субсидии за фермери
  cs: zemědělské dotace, přímé platby, SZP, dotace pro zemědělce, SZIF, přímých plateb
  da: landbrugsstøtte, direkte betalinger, hektarstøtte, grundbetaling, EU-landbrugsstøtte
  de: Agrarsubventionen, Direktzahlungen, Agrarförderung, ?GAP, Agrarprämien, Betriebsprämie
  el: αγροτικές επιδοτήσεις, ΚΑΠ, ΟΠΕΚΕΠΕ, ενιαία ενίσχυση, αγροτικές ενισχύσεις, γεωργικές επιδοτήσεις
  en: agricultural subsidies, farm payments, common agricultural policy, ?CAP, farm subsidies, basic payment, CAP payments
  es: ayudas agrarias, PAC, subvenciones agrícolas, ayudas PAC, FEGA, subvención agraria
  et: põllumajandustoetused, otsetoetused, PRIA, pindalatoetus, pindalatoetused
  fi: maataloustuki, viljelijätuki, maataloustuet, perustuki, maatalouden tuet, viljelijätuen, perustuen
  fr: aides agricoles, PAC, subventions agricoles, aide PAC, prime agricole
  ga: fóirdheontais talmhaíochta, CBT, íocaíochtaí feirme, deontais feirme, CAP
  hr: poljoprivredne potpore, izravna plaćanja, ZPP, poticaji za poljoprivredu, poticaji, APPRRR
  hu: agrártámogatás, közvetlen kifizetés, KAP, földalapú támogatás, területalapú támogatás, gazdatámogatás
  it: sussidi agricoli, PAC, contributi agricoli, contributi PAC, aiuti agricoli, AGEA
  lt: žemės ūkio parama, tiesioginės išmokos, BŽŪP, išmokos ūkininkams, pasėlių deklaravimas, NMA
  lv: lauksaimniecības subsīdijas, tiešmaksājumi, KLP, platībmaksājumi, LAD atbalsts, lauku atbalsts
  mt: sussidji agrikoli, PAK, għajnuna għall-bdiewa, CAP
  nl: landbouwsubsidies, GLB, landbouwsteun, boerensubsidie
  pl: dopłaty bezpośrednie, dotacje rolne, WPR, ?dopłaty, dopłaty dla rolników, ARiMR
  pt: subsídios agrícolas, ajudas à agricultura, PAC, apoios agrícolas, IFAP
  ro: subvenții agricole, plăți directe, PAC, APIA, subvenții APIA, AFIR, plăți agricole
  sk: poľnohospodárske dotácie, priame platby, SPP, dotácie pre farmárov, PPA, agrodotácie, priamych platieb
  sl: kmetijske subvencije, neposredna plačila, SKP, subvencije za kmete, KOPOP, ARSKTRP
  sv: jordbruksstöd, lantbrukarstöd, EU-stöd lantbruk, gårdsstöd
  see: agriculture, rural development

organic farming:
  bg: биологично земеделие, биопродукти, био, биоферма, биохрана, биологични продукти
  cs: ekologické zemědělství, biopotraviny, bio, biofarma, ekozemědělství, biofarem
  da: økologisk, økologisk landbrug, økologiske fødevarer, ?økologi, øko, økolog, økologiske varer
  de: Bio, Ökolandbau, ökologischer Landbau, Bioprodukte, Bio-Landwirtschaft, Biobauer, Biohof, Biobauernhof, Biobauernhöfe, Biobauern, Biohöfe
  el: βιολογική γεωργία, βιολογικά προϊόντα, βιολογικά, βιολογική καλλιέργεια, βιοκαλλιέργεια
  en: organic farming, organic, organic food, bio food
  es: agricultura ecológica, productos ecológicos, ?ecológico, ?bio, ?orgánico
  et: mahepõllumajandus, mahetoit, mahe, mahetooted, ökotoit, mahetalu, mahetoidu
  fi: luomu, luomutuotanto, luomuviljely, luomuruoka, luomutuote, luonnonmukainen, luomutuotannon
  fr: agriculture biologique, bio, produits biologiques, agriculture bio, culture bio
  ga: feirmeoireacht orgánach, bia orgánach, orgánach, táirgí orgánacha
  hr: ekološka poljoprivreda, ekološki proizvodi, eko proizvodi, bio hrana, organski uzgoj
  hu: ökológiai gazdálkodás, biogazdálkodás, bio, ökogazdálkodás, biotermék, biopiac, biogazda
  it: agricoltura biologica, biologico, prodotti biologici, ?bio, prodotti bio, coltivazione biologica
  lt: ekologinis ūkininkavimas, ekologiški produktai, ekologinis ūkis, ekologiškas maistas, bio produktai
  lv: bioloģiskā lauksaimniecība, bioloģiskie produkti, bioprodukti, ekoloģiski produkti, biosaimniecība
  mt: biedja organika, prodotti organiċi, organiku
  nl: biologische landbouw, biologische producten, bioboer, biologisch, biolandbouw
  pl: rolnictwo ekologiczne, żywność ekologiczna, eko żywność, żywność bio, ekologiczne gospodarstwo, gospodarstwa ekologiczne
  pt: agricultura biológica, produtos biológicos, ?bio, agricultura bio, ?orgânico, agricultura orgânica
  ro: agricultură ecologică, produse ecologice, ?bio, produse bio, agricultură bio
  sk: ekologické poľnohospodárstvo, biopotraviny, biofarma, ekofarma, bio
  sl: ekološko kmetijstvo, ekološka živila, eko kmetija, biološka hrana, bio hrana, ekološko kmetovanje
  sv: ekologisk odling, ekologiskt jordbruk, ekologisk mat, ekologiskt, eko, KRAV-märkt, KRAV-odling
  see: agriculture, food

crop:
  bg: земеделски култури, растениевъдство, посеви
  cs: zemědělské plodiny, rostlinná výroba, osevní postup, plodiny, pěstování, úroda
  da: afgrøde, afgrøder, planteavl, afgrødevalg, dyrkning
  de: Ackerbau, Feldfrüchte, Nutzpflanzen, ?Anbau, Kulturpflanzen
  el: καλλιέργεια, γεωργικές καλλιέργειες, φυτική παραγωγή
  en: crops, arable farming, crop rotation, ?crop, cultivation, grow crops
  es: cultivo, cultivos, producción vegetal, siembra, rotación de cultivos
  et: põllukultuurid, taimekasvatus, külv
  fi: viljelykasvit, kasvinviljely, viljellä
  fr: cultures agricoles, production végétale, grandes cultures, cultiver, assolement, rotation des cultures
  ga: barraí, curadóireacht, ?barra, cur barr
  hr: ratarstvo, usjevi, poljoprivredne kulture, uzgoj bilja
  hu: növénytermesztés, szántóföldi növények, haszonnövény
  it: colture, coltivazioni, produzione vegetale, rotazione delle colture
  lt: pasėliai, augalininkystė, žemės ūkio augalai, sėja, žemdirbystės kultūros
  lv: kultūraugi, augkopība, sējumi, sēja
  mt: għelejjel, uċuħ tar-raba', uċuħ, wiċċ tar-raba'
  nl: gewas, gewassen, akkerbouw, teelt, akkerbouwer
  pl: uprawy, uprawa roślin, rośliny uprawne, plantacja
  pt: culturas agrícolas, produção vegetal, cultivo, plantação, plantações
  ro: culturi agricole, producție vegetală, rotația culturilor, semănat
  sk: poľnohospodárske plodiny, rastlinná výroba, plodiny, pestovanie
  sl: poljščine, poljedelstvo, kmetijske rastline, pridelava
  sv: gröda, växtodling, odling, odla
  see: agriculture, harvest, cereals

cereals:
  bg: зърнени култури, пшеница, ечемик, царевица, жито, зърно, ръж
  cs: obilí, obiloviny, pšenice, kukuřice, žito, ječmen, oves
  da: korn, hvede, byg, majs, rug, havre, kornmarked
  de: Getreide, Weizen, Gerste, ?Mais, Roggen, ?Korn, Hafer
  el: δημητριακά, σιτηρά, σιτάρι, καλαμπόκι, κριθάρι
  en: cereals, grain, wheat, maize, barley, oats, rye
  es: cereales, trigo, cebada, maíz, avena, ?grano
  et: teravili, nisu, rukis, ?mais, oder, kaer, vili
  fi: vilja, vehnä, ohra, kaura, ruis, viljan viljely, rukiin
  fr: céréales, blé, orge, ?maïs, avoine, seigle, ?grains
  ga: gránach, cruithneacht, eorna, coirce, arbhar, grán, cruithneachta
  hr: žitarice, pšenica, ječam, kukuruz, zob, raž, žito
  hu: gabona, búza, árpa, kukorica, rozs, zab, búzaár
  it: cereali, grano, frumento, granturco, mais, orzo, avena
  lt: javai, grūdai, kviečiai, kukurūzai, kvietys, rugiai, miežiai
  lv: graudaugi, labība, kvieši, kukurūza, mieži, rudzi, auzas
  mt: ċereali, qamħ, xgħir, qamħirrum
  nl: granen, graan, tarwe, ?maïs, gerst, rogge, haver
  pl: zboże, pszenica, jęczmień, kukurydza, pszenżyto, żyto, owies
  pt: cereais, trigo, cevada, milho, cereal, aveia, centeio
  ro: cereale, grâu, orz, porumb, grâne, ovăz, secară
  sk: obilniny, obilie, pšenica, kukurica, obilný, jačmeň, raž
  sl: žita, pšenica, ječmen, koruza, rž, oves
  sv: spannmål, vete, korn, havre, säd
  see: crop, harvest, bread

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
  it: patata, patate, patate novelle
  lt: bulvės
  lv: kartupeļi
  mt: patata
  nl: aardappel, aardappelen, pieper, frieten
  pl: ziemniak, ziemniaki, kartofle, kartofel, pyry
  pt: batata, batata-doce
  ro: cartof, cartofi
  sk: zemiaky, krumple
  sl: krompir, krompirja
  sv: potatis, potatisodling
  see: crop, vegetables

sugar:
  bg: захар, захарно цвекло, захарен, захарни
  cs: cukr, cukrová řepa, cukrovar
  da: sukker, sukkerroer
  de: Zucker, Zuckerrübe
  el: ζάχαρη, ζαχαρότευτλα, τεύτλα
  en: sugar, sugar beet, sugar cane, sugar factory
  es: azúcar, remolacha azucarera, remolacha, azucarera
  et: suhkur, suhkrupeet, suhkru, suhkrupeedi
  fi: sokeri, sokerijuurikas, sokerijuurikkaan
  fr: sucre, betterave sucrière, betterave, sucrerie
  ga: siúcra, biatas siúcra
  hr: šećer, šećerna repa
  hu: cukor, cukorrépa
  it: zucchero, barbabietola da zucchero, zuccherificio, barbabietole
  lt: cukrus, cukriniai runkeliai
  lv: cukurs, cukurbietes, cukurbiešu
  mt: zokkor
  nl: suiker, suikerbiet
  pl: cukier, burak cukrowy, cukru, cukrownia
  pt: açúcar, beterraba sacarina, beterraba, cana-de-açúcar
  ro: zahăr, sfeclă de zahăr, sfeclă, fabrică de zahăr
  sk: cukor, cukrová repa, cukru, cukrovar
  sl: sladkor, sladkorna pesa, sladkorja
  sv: socker, sockerbetor
  see: food, crop

oilseeds:
  bg: маслодайни култури, слънчоглед, рапица, соя
  cs: olejniny, řepka, slunečnice, sója, řepkový olej, řepek
  da: raps, solsikke, soja, olieafgrøder, rapsolie, sojabønner
  de: Raps, Ölsaaten, Sonnenblumen, Soja, Sojabohnen, Rapsöl
  el: ελαιούχοι σπόροι, ηλίανθος, σόγια, ελαιοκράμβη
  en: oilseeds, rapeseed, sunflower, soybean, soya, sunflower seeds, oil crops
  es: oleaginosas, girasol, colza, soja
  et: õlikultuurid, raps, päevalill, soja
  fi: öljykasvit, rapsi, rypsi, soija, rypsiöljy, soijapavut
  fr: oléagineux, colza, tournesol, soja
  ga: síolta ola, ráib, soighe
  hr: uljarice, suncokret, uljana repica, soja, ulje od suncokreta
  hu: olajnövények, napraforgó, repce, szója, napraforgóolaj, repceolaj, szóják
  it: semi oleosi, girasole, colza, soia, semi di girasole, oleaginose
  lt: aliejiniai augalai, rapsai, saulėgrąžos, soja
  lv: eļļas augi, rapsis, saulespuķes, soja
  mt: żrieragħ żejtnija, ġirasol, sojja
  nl: oliezaden, koolzaad, zonnebloem, soja, sojabonen, raapzaad
  pl: rośliny oleiste, rzepak, słonecznik, soja, olej rzepakowy
  pt: oleaginosas, girassol, colza, soja
  ro: semințe oleaginoase, floarea-soarelui, rapiță, soia, ulei de floarea-soarelui
  sk: olejniny, repka, slnečnica, sója, repkový olej
  sl: oljnice, oljna ogrščica, sončnice, soja
  sv: oljeväxter, raps, solros, soja, rapsolja, oljefrön
  see: crop, edible oil

legumes:
  bg: бобови култури, фасул, леща, грах, боб
  cs: luštěniny, hrách, fazole, čočka, čoček
  da: bælgplanter, ærter, bønner, kikærter, hestebønner
  de: Hülsenfrüchte, Bohnen, Erbsen, ?Linsen, Leguminosen
  el: όσπρια, φασόλια, φακές, ρεβίθια, ψυχανθή
  en: legumes, pulses, beans, peas, lentils, chickpeas
  es: legumbres, garbanzos, lentejas, judías, alubias, frijoles, guisantes
  et: kaunviljad, herned, oad, uba
  fi: palkokasvit, herne, papu, pavut, linssit, härkäpapu, härkäpavun
  fr: légumineuses, légumes secs, lentilles, petits pois, pois chiches, haricots secs
  ga: piseánaigh, pónairí, piseanna, pis
  hr: mahunarke, grah, grašak, leća
  hu: hüvelyesek, bab, borsó, lencse, csicseriborsó, zöldbab
  it: legumi, fagioli, lenticchie, ceci, piselli
  lt: ankštiniai augalai, žirniai, pupos, pupelės
  lv: pākšaugi, zirņi, pupas
  mt: legumi, fażola, għads, piżelli, ċiċri
  nl: peulvruchten, bonen, erwten, linzen, kikkererwten
  pl: rośliny strączkowe, fasola, groch, soczewica, strączkowe
  pt: leguminosas, feijão, grão de bico, lentilhas, feijões, ervilhas, favas
  ro: leguminoase, fasole, mazăre, linte, năut
  sk: strukoviny, hrach, fazuľa, šošovica
  sl: stročnice, fižol, grah, leča, bob
  sv: baljväxter, ärtor, bönor, linser, kikärtor
  see: crop, vegetables

vegetables:
  bg: зеленчуци, домати, зеленчук, краставици, моркови, лук
  cs: zelenina, rajčata, rajče, okurky, mrkev, cibule, mrkve
  da: grøntsager, grønsager, tomater, gulerødder, agurk, salat, kål
  de: Gemüse, Tomaten, Gemüsebau, Gurken, Salat, Karotten
  el: λαχανικά, κηπευτικά, ντομάτες, ντομάτα, οπωροκηπευτικά, μαναβική
  en: vegetables, tomatoes, vegetable, carrots, lettuce, veg
  es: hortalizas, verduras, tomates, lechuga, hortícola, huerta
  et: köögiviljad, tomatid, köögivili, aedvili, juurvili, tomat, kurk
  fi: vihannekset, tomaatti, kasvikset, porkkana, kurkku, salaatti
  fr: légumes, tomates, maraîchage, carottes, ?salade, primeurs
  ga: glasraí, trátaí, glasra, tráta, cairéid, cabáiste
  hr: povrće, rajčice, krastavci, mrkva, paradajz
  hu: zöldség, zöldségfélék, paradicsom, paprika, uborka, zöldséges, répa
  it: ortaggi, verdure, pomodori, insalata, ortofrutta, lattuga
  lt: daržovės, pomidorai, agurkai
  lv: dārzeņi, tomāti, gurķi
  mt: ħaxix, tadam, ħasil
  nl: groenten, groente, tomaten, wortelen, groenteteelt, komkommer
  pl: warzywa, pomidory, ogórki, marchew, cebula, marchwi
  pt: hortícolas, legumes frescos, tomate, alface, cenoura, hortaliças, verduras
  ro: legume, roșii, tomate, castraveți, ardei, solar legume, morcovi
  sk: zelenina, paradajky, uhorky, mrkva, cibuľa
  sl: zelenjava, paradižnik, solata, kumare, korenje, čebula
  sv: grönsaker, tomater, grönsaksodling, gurka, morötter, sallad
  see: fruit, greenhouse, food

fruit:
  bg: плодове, овощни градини, ябълки, круши, сливи, овощарство
  cs: ovoce, ovocnářství, jablka, ovocný sad, hrušky, švestky
  da: frugt, æbler, frugtavl, pærer, frugttræer, kirsebær
  de: Obst, Obstbau, Äpfel, Früchte, Birnen, Kirschen
  el: φρούτα, δενδροκαλλιέργεια, μήλα, οπωροφόρα, ροδάκινα
  en: fruit, orchard, apples, pears, cherries, peaches, fruit growing
  es: fruta, frutales, manzanas, peras, frutería, árboles frutales
  et: puuviljad, õunad, viljapuuaed, õunapuu, viljapuuaia, viljapuuaedu
  fi: hedelmät, omenat, omena, päärynä, hedelmäpuut
  fr: fruits, verger, arboriculture, pommes, fruits frais, poires, vergers
  ga: torthaí, úllord, úlla, toradh, úll, piorraí
  hr: voće, voćnjak, jabuke, kruške, šljive, voćarstvo, voćnjaci
  hu: gyümölcs, gyümölcsös, alma, körte, cseresznye, barack, gyümölcsfa
  it: frutta, frutteto, mele, pere, frutticoltura
  lt: vaisiai, obuoliai, vaismedžių sodas, kriaušės
  lv: augļi, āboli, augļkopība, bumbieri
  mt: frott, tuffieħ, lanġas
  nl: fruit, fruitteelt, appels, fruitbomen, kersen, boomgaard, peren
  pl: owoce, sad owocowy, jabłka, uprawa owoców, jabłek, ?gruszki
  pt: fruta, pomar, maçãs, pera, árvores de fruto
  ro: fructe, livadă, măr, pomicultură, mere, livezi, pere
  sk: ovocie, ovocné sady, jablká, hrušky, slivky
  sl: sadje, sadjarstvo, jabolka, hruške, slive, sadovnjak
  sv: frukt, äpplen, fruktodling, päron, fruktträd, körsbär
  see: vegetables, food

berries:
  bg: горски плодове, ягоди, малини, боровинки
  cs: bobuloviny, jahody, lesní plody, maliny, borůvky, bobule
  da: bær, jordbær, hindbær, blåbær
  de: Beeren, Erdbeeren, Himbeeren, Heidelbeeren
  el: μούρα, φράουλες, βατόμουρα
  en: berries, strawberries, blueberries, raspberries
  es: bayas, fresas, frutos rojos, arándanos, frambuesas
  et: marjad, maasikad, mustikad
  fi: marjat, mansikka, mustikka, vadelma, puolukka, marjanpoiminta
  fr: fraises, fruits rouges, petits fruits, ?baies, fraise, framboises, myrtilles
  ga: sútha talún, ?caora, sú talún, sméara dubha, caora fíniúna
  hr: bobičasto voće, jagode, maline, borovnice
  hu: bogyós gyümölcsök, eper, málna, áfonya, szamóca, málnák
  it: frutti di bosco, fragole, bacche, mirtilli, lamponi
  lt: uogos, braškės, mėlynės, šilauogės
  lv: ogas, zemenes, mellenes, dzērvenes
  mt: frott tal-bosk, frawli
  nl: bessen, aardbeien, frambozen, blauwe bessen
  pl: owoce jagodowe, truskawki, maliny, borówki
  pt: frutos vermelhos, morangos, bagas, mirtilos, framboesas
  ro: fructe de pădure, căpșuni, afine, zmeură, mure
  sk: bobuľoviny, jahody, lesné plody, maliny, čučoriedky
  sl: jagodičevje, jagode, maline, borovnice
  sv: bär, jordgubbar, blåbär, hallon, lingon, bärplockning
  see: fruit, mushrooms

citrus fruit:
  bg: цитрусови плодове, портокали, лимони, грейпфрут
  cs: citrusy, pomeranče, citron, grapefruit
  da: citrusfrugter, appelsiner, citroner, citrus, grapefrugt
  de: Zitrusfrüchte, Orangen, Zitronen
  el: εσπεριδοειδή, πορτοκάλια, λεμόνια, γκρέιπφρουτ
  en: citrus fruit, oranges, lemons, mandarins, grapefruit
  es: cítricos, naranjas, limones, mandarinas, pomelo
  et: tsitrusviljad, apelsinid, sidrun
  fi: sitrushedelmät, appelsiini, sitruuna, sitrukset, greippi
  fr: agrumes, oranges, citrons, orange amère, clémentines, pamplemousse
  ga: torthaí citris, oráistí, oráiste, líomóid
  hr: agrumi, naranče, mandarine, limun, grejp, grejpfrut
  hu: citrusfélék, narancs, citrom, citrus, mandarin, citromok, mandarinok, grépfrút
  it: agrumi, arance, limoni, mandarini, pompelmo
  lt: citrusiniai vaisiai, apelsinai, citrina, greipfrutai
  lv: citrusaugļi, apelsīni, citrons
  mt: frott taċ-ċitru, larinġ, lumi, lumija
  nl: citrusvruchten, sinaasappelen, citroenen, citrus, grapefruit, pompelmoes
  pl: owoce cytrusowe, cytrusy, pomarańcze, cytryna, grejpfrut
  pt: citrinos, laranjas, limões, limão, tangerinas, cítricos, toranja
  ro: citrice, portocale, lămâi, lămâie, mandarine
  sk: citrusy, pomaranče, citrón
  sl: agrumi, citrusi, pomaranče, limona, grenivka
  sv: citrusfrukter, apelsiner, citroner, citrus, grapefrukt
  see: fruit

olive:
  bg: маслини, зехтин, маслиново масло
  cs: olivy, olivový olej
  da: oliven, olivenolie
  de: Oliven, Olivenöl
  el: ελιά, ελιές, ελαιόλαδο, ελαιώνας, ελαιοτριβείο
  en: olive, olive oil, olive grove, olive trees
  es: aceituna, olivar, aceite de oliva, olivo, almazara, AOVE, olivares
  et: oliivid, oliiviõli
  fi: oliivi, oliiviöljy
  fr: olive, huile d'olive, olivier
  ga: ológ, ola olóige, olóige, ológa
  hr: maslina, masline, maslinovo ulje
  hu: olajbogyó, olívaolaj
  it: oliva, olio d'oliva, oliveto, olivicoltura, frantoio, ulivo, olio extravergine
  lt: alyvuogės, alyvuogių aliejus
  lv: olīvas, olīveļļa
  mt: żebbuġ, żejt taż-żebbuġa
  nl: olijven, olijfolie, olijf
  pl: oliwki, oliwa z oliwek, oliwek
  pt: azeitona, azeite, olival, oliveira
  ro: măsline, ulei de măsline
  sk: olivy, olivový olej
  sl: oljke, oljčno olje, oljka
  sv: oliver, olivolja
  see: edible oil, fruit

edible oil:
  bg: олио, растително масло, слънчогледово олио, олио за готвене
  cs: rostlinný olej, jedlý olej, olej na vaření, slunečnicový olej
  da: madolie, planteolie, solsikkeolie
  de: Speiseöl, Pflanzenöl, Sonnenblumenöl, ?Öl
  el: φυτικά έλαια, σπορέλαιο, ηλιέλαιο, βρώσιμα έλαια, μαγειρικό λάδι
  en: edible oil, vegetable oil, cooking oil, sunflower oil, rapeseed oil
  es: aceite vegetal, aceite comestible, aceite de girasol, aceite de cocina
  et: toiduõli, taimeõli, õli, rapsiõli
  fi: kasviöljy, ruokaöljy, auringonkukkaöljy
  fr: huile végétale, huile alimentaire, huile de tournesol, huile de colza
  ga: ola glasraí, ola chócaireachta, ola ráibe
  hr: biljno ulje, jestivo ulje, suncokretovo ulje, ulje za kuhanje
  hu: étolaj, növényi olaj, napraforgó olaj, ?olaj
  it: olio vegetale, olio alimentare, olio di semi, olio di girasole
  lt: augalinis aliejus, aliejus
  lv: augu eļļa, pārtikas eļļa, eļļa
  mt: żejt veġetali, żejt tat-tisjir, żejt tal-ikel
  nl: plantaardige olie, spijsolie, zonnebloemolie, frituurolie, ?olie
  pl: olej roślinny, olej jadalny, olej spożywczy, olej słonecznikowy
  pt: óleo vegetal, óleo alimentar, óleo de girassol, óleo de cozinha
  ro: ulei vegetal, ulei comestibil, ulei alimentar, ulei de gătit
  sk: rastlinný olej, jedlý olej, olej na varenie, slnečnicový olej
  sl: jedilno olje, rastlinsko olje, sončnično olje, olje za kuhanje
  sv: vegetabilisk olja, matolja, ?olja
  see: oilseeds, olive, food

wine:
  bg: вино, лозарство, лозя, винопроизводство, грозде, винарна, винар
  cs: víno, vinařství, vinice, vinohradnictví, vinař, vinný sklep, hrozny
  da: vin, vindyrkning, vinmark, rødvin, vingård, vinbonde
  de: Wein, Weinbau, Weinberg, Winzer, Weingut, Rotwein, Weinproduktion
  el: κρασί, αμπελουργία, αμπελώνας, οίνος, αμπέλι, οινοποιείο, οινοποιία
  en: wine, vineyard, winery, viticulture, grapes, winemaker, wine grower
  es: vino, viñedo, viticultura, bodega, uva, vinícola, enología
  et: vein, viinamarjakasvatus, viinamari, veinipood, veinipoe, veinipoodi
  fi: viini, viininviljely, viinitila, punaviini, viinitarha
  fr: vin, vigne, viticulture, vignoble, vigneron, viticole, raisin
  ga: fíon, fíonghort, fíonghoirt, siopa fíona
  hr: vino, vinograd, vinogradarstvo, vinarija, vinar, grožđe, loza
  hu: bor, borászat, szőlő, szőlőültetvény, pince, borvidék, vörösbor
  it: vino, vigneto, viticoltura, ?cantina, ?vite, uva, viticoltore
  lt: vynas, vynuogynas, vynininkystė, vynuogės, vyninė
  lv: vīns, vīnogas, vīna dārzs, vīna darītava
  mt: inbid, għeneb, dwieli, inbejjed, għenba
  nl: wijn, wijngaard, wijnbouw, wijnboer, wijnmakerij
  pl: wino, winnica, winiarstwo, winorośl, winogrona
  pt: vinho, vinha, viticultura, adega, uva, uvas, vitivinícola
  ro: vin, viticultură, podgorie, viță de vie, vinuri, struguri, ?vie
  sk: víno, vinohrad, vinohradníctvo, vinárstvo, vinár, vínna pivnica, hrozno
  sl: vino, vinograd, vinogradništvo, trta, vinar, vinska klet, grozdje
  sv: vin, vinodling, vingård, rödvin, vinbonde
  see: alcohol, protected designation of origin, beverages

beer:
  bg: бира, пивоварна, хмел, пиво, пивовар
  cs: pivo, pivovar, chmel, pivovarnictví
  da: øl, bryggeri, humle, ølbrygning, mikrobryggeri, brygge øl
  de: Bier, Brauerei, Hopfen, brauen
  el: μπύρα, ζυθοποιία, λυκίσκος, μπίρα, ζύθος
  en: beer, brewery, hops, craft beer, brewer, lager
  es: cerveza, cervecería artesanal, lúpulo
  et: õlu, õlletehas, humal, õlled, pruulikoda, humala
  fi: olut, panimo, humala, kalja, pienpanimo, oluen panenta
  fr: bière, brasserie artisanale, houblon, brasserie, brasseur
  ga: beoir, grúdlann, leann, grúdaireacht, pionta, grúdlainne
  hr: pivo, pivovara, hmelj, pivar, craft pivo
  hu: sör, sörfőzde, komló, sörgyár, kézműves sör, sörfőzés
  it: birra, birrificio, luppolo, birra artigianale, birrifici
  lt: alus, alaus darykla, apyniai, darykla
  lv: alus, alus darītava, apiņi
  mt: birra, birrerija, birer
  nl: bier, brouwerij, ?hop, pils, bierbrouwer, brouwen
  pl: piwo, browar, chmiel
  pt: cerveja, cervejaria artesanal, lúpulo
  ro: bere, fabrică de bere, hamei, berărie, bere artizanală
  sk: pivo, pivovar, chmeľ, pivovarníctvo
  sl: pivo, pivovarna, hmelj, pivovar
  sv: öl, bryggeri, humle, ölbryggeri, brygga öl, mikrobryggeri
  see: alcohol, beverages

beverages:
  bg: напитки, сок, кафе, чай, минерална вода, безалкохолно
  cs: nápoje, káva, čaj, džus, kafe, minerálka, limonáda
  da: drikkevarer, kaffe, juice, ?te, drikke, sodavand, saft
  de: Getränke, Kaffee, Tee, Saft, Limonade, Mineralwasser, trinken
  el: ποτά, ?καφές, τσάι, χυμός, αναψυκτικά, εμφιαλωμένο νερό
  en: beverages, drinks, coffee, tea, soft drinks, juice, mineral water
  es: bebidas, café, zumo, ?té, refrescos, agua mineral, bebida alcohólica
  et: joogid, kohv, mahl, jook, karastusjook, mineraalvesi
  fi: juomat, kahvi, mehu, limsa, virvoitusjuoma, tee
  fr: boissons, jus de fruits, ?thé, eau minérale, sodas, café, cafés
  ga: deochanna, caife, tae, deoch, sú torthaí, uisce buidéil, sú oráistí
  hr: pića, kava, čaj, sok, mineralna voda, bezalkoholna pića
  hu: italok, kávé, tea, üdítő, ásványvíz, gyümölcslé, inni
  it: bevande, caffè, succhi di frutta, ?tè, bibite, acqua minerale, succo
  lt: gėrimai, kava, arbata, sultys, mineralinis vanduo, sulčių
  lv: dzērieni, kafija, tēja, sula, minerālūdens
  mt: xorb, kafè, ?te, xarba, meraq, luminata, ilma tal-flixkun
  nl: dranken, koffie, thee, sap, frisdrank, limonade, drinken
  pl: napoje, kawa, herbata, sok, napoje bezalkoholowe, woda mineralna
  pt: bebidas, café, chá, sumo, refrigerantes, água mineral, suco
  ro: băuturi, cafea, ceai, suc, apă minerală, sucuri
  sk: nápoje, káva, čaj, džús, minerálka, limonáda
  sl: pijače, kava, čaj, sok, kavni, brezalkoholne pijače, mineralna voda
  sv: drycker, kaffe, juice, ?te, läsk, saft, dricka
  see: food, wine, beer

flowers:
  bg: цветя, цветарство, цвете, цветарски магазин, букет, рози
  cs: květiny, pěstování květin, květinářství, kytky, okrasné rostliny, růže
  da: blomster, gartneri, blomsterhandler, tulipaner, stauder
  de: Blumen, Zierpflanzen, Gärtnerei, Blumenladen
  el: λουλούδια, ανθοκομία, φυτώριο, άνθη, ανθοπωλείο
  en: flowers, ornamental plants, plant nursery, florist, bouquet, horticulture
  es: flores, plantas ornamentales, vivero, floristería, flor, ramo de flores, horticultura ornamental
  et: lilled, ilutaimed, lill, lillepood, aiataimed, lillepoe, lillepoodi
  fi: kukat, taimisto, koristekasvit, kukka, kukkakauppa, puutarhakukat
  fr: fleurs, horticulture, pépinière, fleuriste, bouquet, horticole
  ga: bláthanna, plandlann, bláth, bláthadóir, plandlainne, plandlanna
  hr: cvijeće, ukrasno bilje, rasadnik, cvijet, cvjećarnica, ruže, rasadnici
  hu: virágok, dísznövény, faiskola, virágbolt, virágos, tulipán, virágboltok
  it: fiori, florovivaismo, vivaio, piante ornamentali, fiorista, fioraio, vivai
  lt: gėlės, dekoratyviniai augalai, floristas, medelynas
  lv: ziedi, puķes, dekoratīvie augi, stādaudzētava, stādi, florists
  mt: fjuri, pjanti ornamentali, ward, fjurist
  nl: bloemen, sierteelt, kwekerij, tulpen, bloembollen, bloemist, snijbloemen
  pl: kwiaty, rośliny ozdobne, szkółka roślin, kwiaciarnia, bukiet, róże
  pt: flores, plantas ornamentais, viveiro, flor, florista, ramo de flores
  ro: flori, plante ornamentale, pepinieră, floare, florărie, buchet de flori
  sk: kvety, okrasné rastliny, kvetinárstvo, kvetina, ruže, kytica
  sl: cvetje, rože, okrasne rastline, drevesnica, cvetličarna, šopek, šopka
  sv: blommor, prydnadsväxter, plantskola, blomsterhandel, florist, tulpaner
  see: garden, plant, greenhouse

greenhouse:
  bg: оранжерия, парник, парници
  cs: skleník, fóliovník
  da: drivhus, væksthus
  de: Gewächshaus, Treibhaus, Unterglasanbau, Glashaus
  el: θερμοκήπιο
  en: greenhouse, glasshouse, polytunnel, greenhouse growing
  es: invernadero, plásticos agrícolas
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
  see: vegetables, flowers

harvest:
  bg: реколта, добиви, жътва, гроздобер, добив от декар
  cs: sklizeň, výnosy plodin, žně, sklízet, sklizně
  da: høst, høstudbytte
  de: Ernte, Ernteertrag, Hektarertrag
  el: συγκομιδή, αγροτική παραγωγή, σοδειά, τρύγος
  en: crop yield, grain harvest, ?harvest, yields, harvesting
  es: cosecha, rendimiento de cultivos, vendimia, cosechar, recolección agrícola
  et: saagikus, saagikoristus, viljasaak, saak, viljakoristus
  fi: sato, satotaso, sadonkorjuu, sadot, korjata sato
  fr: récolte, rendement agricole, moisson, vendanges, rendement des cultures
  ga: fómhar barr, táirgeacht barr, fómhar
  hr: žetva, berba, prinos usjeva, urod, berba grožđa
  hu: betakarítás, terméshozam, aratás, szüret, betakarítani, termésátlag, terméshozamok
  it: raccolto, resa agricola, vendemmia, mietitura, ?raccogliere, mietere
  lt: derlius, derlingumas, derliaus nuėmimas
  lv: raža, ražas novākšana, ražība
  mt: ħsad
  nl: oogst, oogstopbrengst, opbrengst gewassen
  pl: zbiory, plony, żniwa, zbiór plonów
  pt: colheita, produtividade agrícola, vindima, colher
  ro: recoltă, randament agricol, recoltare, cules, seceriș
  sk: úroda, zber úrody, žatva, hektárový výnos, žať
  sl: žetev, letina, pridelek, trgatev, žetve, pridelka, trgatve
  sv: skörd, hektarskörd, skördeuppskattning
  see: crop, cereals

seed:
  bg: семена, посевен материал, сортове растения, семе, разсад, сеитба
  cs: osivo, odrůda, semena, šlechtění, sadba, sazenice, setí
  da: såsæd, plantesorter, frø, planteforædling, frøavl, frøfirma, udsæd
  de: Saatgut, Pflanzensorten, Pflanzenzüchtung, Samen, Samenbank, säen, Aussaat
  el: σπόροι, σποροπαραγωγή, ποικιλία φυτών, πολλαπλασιαστικό υλικό
  en: seeds, plant variety, plant breeding, ?seed, sowing, seedlings
  es: semillas, variedades vegetales, mejora vegetal, sembrar, simiente
  et: seemned, taimesordid, sordiaretus, seeme, külviseeme
  fi: siemenet, kasvilajike, kasvinjalostus, siemen, kylvää, siemenvilja, kasvinjalostuksen
  fr: semences, variété végétale, sélection végétale, ?graines, semis
  ga: síolta, cineál planda, síol
  hr: sjeme, sadni materijal, sorte bilja, sjemena, sadnice, sijanje
  hu: vetőmag, növényfajta, növénynemesítés, ?mag, vetés, vetni, palánta
  it: sementi, varietà vegetali, miglioramento genetico, ?semi, semina
  lt: sėklos, augalų veislės, selekcija, sodinukai
  lv: sēklas, augu šķirnes, selekcija, stādāmais materiāls
  mt: żerriegħa, varjetajiet tal-pjanti, żrieragħ
  nl: zaaizaad, plantenras, plantenveredeling, zaden, zaaien, pootgoed
  pl: materiał siewny, nasiona, odmiany roślin, sadzonki, ?siew
  pt: sementes, variedades vegetais, melhoramento de plantas, semear, sementeira
  ro: semințe, soiuri de plante, ameliorarea plantelor, sămânță, soiuri, răsaduri
  sk: osivo, odrody rastlín, semená, sadenice, sadivo
  sl: semena, sorte rastlin, žlahtnjenje rastlin, sadike, sejanje, seme
  sv: utsäde, växtsort, växtförädling, frön, ?frö, fröer
  see: crop, genetically modified organism

genetically modified organism:
  bg: ГМО, генетично модифицирани организми, генно модифициран
  cs: GMO, geneticky modifikované organismy, genetická modifikace
  da: GMO, genmodificerede organismer, gensplejsning, gensplejset, genteknologi
  de: GVO, Gentechnik, gentechnisch verändert, Genmais, Gentechnikfrei
  el: ΓΤΟ, γενετικά τροποποιημένοι οργανισμοί, μεταλλαγμένα, GMO
  en: GMO, genetically modified organism, gene editing
  es: OMG, transgénicos, organismos modificados genéticamente
  et: GMO, geneetiliselt muundatud organismid, geenmuundatud
  fi: GMO, muuntogeeninen, geenimuunneltu, geenitekniikka, geenimuuntelu, muuntogeenisen, geenimuunnellun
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
  sv: GMO, genmodifierade organismer, genteknik, genmodifierad
  see: seed, genetics

fertiliser:
  bg: тор, торове, оборски тор, торене, минерален тор
  cs: hnojivo, hnojiva, hnůj, kejda, hnojení, hnojit
  da: gødning, gylle, gødskning, gødske, husdyrgødning, kunstgødning, møg
  de: Dünger, Düngemittel, Gülle, Düngeverordnung, Düngung
  el: λίπασμα, λιπάσματα, κοπριά, λίπανση
  en: fertiliser, fertilizer, manure, slurry, compost fertiliser
  es: fertilizante, ?abono, estiércol, purines, compost agrícola
  et: väetis, sõnnik, läga, väetised, väetamine, kunstväetis, väetamise
  fi: lannoite, lanta, lietelanta, lannoitus, lannoituksen
  fr: engrais, fumier, lisier, fertilisants, engrais azotés, épandage, compost agricole
  ga: leasachán, aoileach, sciodar, leasacháin
  hr: gnojivo, stajski gnoj, gnojidba, gnojiti
  hu: műtrágya, trágya, termésnövelő, trágyázás, műtrágyázás, trágyázni
  it: fertilizzante, concime, letame, liquami
  lt: trąšos, mėšlas, srutos, tręšimas
  lv: mēslojums, minerālmēsli, kūtsmēsli, mēslošana, mēsli
  mt: fertilizzant, demel
  nl: meststof, mest, kunstmest, drijfmest, bemesting, mestwet
  pl: nawóz, nawozy, obornik, gnojowica, nawożenie, nawozić, mocznik
  pt: fertilizante, adubo, estrume, chorume, adubação, fertilização
  ro: îngrășământ, îngrășăminte, gunoi de grajd, îngrășăminte chimice, fertilizare, azotat de amoniu
  sk: hnojivo, hnojivá, maštaľný hnoj, hnojenie, hnojiť, hnoj
  sl: gnojilo, gnojila, gnojevka, gnoj, gnojenje, gnojiti
  sv: gödsel, gödselmedel, konstgödsel, stallgödsel, gödsla, gödsling, gödselspridning
  see: soil, nitrate

nitrate:
  bg: нитрати, нитратно уязвими зони
  cs: dusičnany, nitrátová směrnice, zranitelné oblasti
  da: nitrat, kvælstofudledning, kvælstof
  de: Nitrat, Nitratbelastung, rote Gebiete
  el: νιτρικά, νιτρορύπανση
  en: nitrate, nitrogen, nitrate vulnerable zone, phosphate
  es: nitratos, zonas vulnerables a nitratos
  et: nitraat, nitraaditundlik ala, lämmastik, nitraadi
  fi: nitraatti, typpi, fosfori, ravinnekuormitus, ravinnekuormituksen
  fr: nitrates, azote, zone vulnérable nitrates, pollution aux nitrates
  ga: níotráit, nítrigin
  hr: nitrati, dušik
  hu: nitrát, nitrátérzékeny terület, nitrogén
  it: nitrati, zone vulnerabili ai nitrati, azoto
  lt: nitratai, azotas
  lv: nitrāti, slāpeklis
  mt: nitrati
  nl: nitraat, stikstof, fosfaat
  pl: azotany, azot, obszary szczególnie narażone, saletra
  pt: nitratos, azoto, zonas vulneráveis, nitrogénio
  ro: nitrați, zone vulnerabile la nitrați, azot
  sk: dusičnany, zraniteľné oblasti, dusík
  sl: nitrati, dušik
  sv: nitrat, kväve, fosfor, nitratkänsliga områden
  see: fertiliser, groundwater, water quality

pesticide:
  bg: пестициди, продукти за растителна защита, хербициди, пръскане
  cs: pesticidy, přípravky na ochranu rostlin, herbicidy, postřik
  da: pesticider, sprøjtemidler, plantebeskyttelsesmidler, Roundup, glyphosat, ukrudtsmiddel, sprøjtegift
  de: Pestizide, Pflanzenschutzmittel, Herbizide, Glyphosat, Spritzmittel, Pflanzenschutz, Insektizide
  el: φυτοφάρμακα, φυτοπροστατευτικά προϊόντα, εντομοκτόνα
  en: pesticide, plant protection product, herbicide, glyphosate, insecticide, fungicide, weedkiller
  es: plaguicidas, productos fitosanitarios, pesticidas, herbicidas, fitosanitarios, insecticida, glifosato
  et: pestitsiidid, taimekaitsevahendid, taimemürk, herbitsiid
  fi: torjunta-aineet, kasvinsuojeluaineet, glyfosaatti, ?myrkky
  fr: pesticides, produits phytosanitaires, herbicide, phytosanitaire, glyphosate, insecticide, fongicide
  ga: lotnaidicídí, táirgí cosanta plandaí, lotnaidicíd, fiailnimh
  hr: pesticidi, sredstva za zaštitu bilja, herbicidi, prskanje, zaprašivanje
  hu: növényvédő szer, peszticid, gyomirtó, permetszer, permetezés, rovarirtó, glifozát
  it: pesticidi, prodotti fitosanitari, fitofarmaci, erbicidi, fitosanitario, insetticida, glifosato
  lt: pesticidai, augalų apsaugos produktai, herbicidai, augalų apsauga, chemikalai laukams
  lv: pesticīdi, augu aizsardzības līdzekļi, herbicīdi, augu aizsardzība
  mt: pestiċidi, prodotti għall-protezzjoni tal-pjanti, pestisidi
  nl: pesticiden, gewasbeschermingsmiddelen, bestrijdingsmiddelen, glyfosaat, landbouwgif, onkruidverdelger
  pl: pestycydy, środki ochrony roślin, herbicydy, środek ochrony roślin, opryski
  pt: pesticidas, produtos fitofarmacêuticos, herbicidas, fitofármacos, agrotóxicos, inseticida, glifosato
  ro: pesticide, produse de protecție a plantelor, erbicide, insecticid, fungicid, fitosanitar, glifosat
  sk: pesticídy, prípravky na ochranu rastlín, postrek, herbicídy
  sl: pesticidi, fitofarmacevtska sredstva, FFS, škropivo, škropljenje, herbicidi
  sv: bekämpningsmedel, växtskyddsmedel, pesticider, glyfosat, besprutning, ogräsmedel
  see: plant disease, hazardous substances

plant disease:
  bg: болести по растенията, растителна защита, вредители по растенията, вредители
  cs: choroby rostlin, škůdci rostlin, rostlinolékařství, škůdci
  da: plantesygdomme, planteskadegørere, plantesundhed
  de: Pflanzenkrankheiten, Pflanzengesundheit, Pflanzenschädlinge
  el: ασθένειες φυτών, φυτοπροστασία, φυτοϋγεία, φυτοπαθολογία, παράσιτα φυτών
  en: plant disease, plant health, crop pests, blight, plant pests, Xylella
  es: enfermedades de las plantas, sanidad vegetal, plagas agrícolas, ?plagas, xylella, mildiu
  et: taimehaigused, taimetervis, taimekahjurid, taimehaigus, taimekaitse
  fi: kasvitaudit, kasvinterveys, kasvintuhoojat, kasvinterveyden
  fr: maladies des plantes, santé des végétaux, ravageurs des cultures, mildiou, parasites des cultures
  ga: galair phlandaí, sláinte plandaí
  hr: bolesti bilja, biljno zdravstvo, štetnici bilja, štetnici, bolest biljaka
  hu: növénybetegség, növényegészségügy, növényvédelem, növényvédelmi
  it: malattie delle piante, fitopatologia, organismi nocivi, parassiti delle piante, xylella, peronospora
  lt: augalų ligos, augalų sveikata, augalų kenkėjai
  lv: augu slimības, augu veselība, augu kaitēkļi
  mt: mard tal-pjanti, saħħa tal-pjanti
  nl: plantenziekten, plantgezondheid, gewasplagen
  pl: choroby roślin, zdrowie roślin, szkodniki upraw, szkodniki
  pt: doenças das plantas, fitossanidade, pragas agrícolas, ?pragas, ?praga, míldio, xylella
  ro: boli ale plantelor, sănătatea plantelor, dăunători, mană
  sk: choroby rastlín, rastlinolekárstvo, škodcovia rastlín, škodcovia
  sl: bolezni rastlin, zdravje rastlin, škodljivci rastlin, škodljivci, bolezen rastlin
  sv: växtsjukdomar, växtskadegörare, växtskydd
  see: pesticide, crop

irrigation:
  bg: напояване, поливане, напоителна система, капково напояване
  cs: zavlažování, závlahy, zavlažovat, zalévání
  da: vanding, markvanding, vandingsanlæg, kunstvanding
  de: Bewässerung, Beregnung, bewässern, Bewässerungsanlage
  el: άρδευση, πότισμα, αρδευτικό δίκτυο
  en: irrigation, sprinkler irrigation, drip irrigation
  es: riego, regadío, regar, comunidad de regantes, riego por goteo, bocas de riego
  et: niisutus, kastmine, niisutussüsteem, kastmise
  fi: kastelu, kastella, kastelujärjestelmä, sadetus, sadetuksen
  fr: irrigation, arrosage, irriguer, arroser, arrosage automatique
  ga: uisciú, uiscithe
  hr: navodnjavanje, zalijevanje, navodnjavati
  hu: öntözés, öntözni, öntözőrendszer, locsolás
  it: irrigazione, innaffiare, impianto di irrigazione, consorzio di bonifica
  lt: drėkinimas, laistymas
  lv: apūdeņošana, laistīšana
  mt: irrigazzjoni, tisqija
  nl: irrigatie, beregening, irrigeren, besproeien, sproeien
  pl: nawadnianie, irygacja, podlewanie, nawadniać, system nawadniający
  pt: rega, regadio, irrigação, rega gota-a-gota, aproveitamento hidroagrícola
  ro: irigații, irigare, irigație, udat, sistem de irigații, picurare
  sk: zavlažovanie, závlahy, polievanie, zavlažovať
  sl: namakanje, zalivanje, namakati
  sv: bevattning, bevattna, bevattningssystem, vattna
  see: crop, water consumption, drought

soil:
  bg: почва, почвена карта, почвен, ?пръст
  cs: půda, půdní mapa, pedologie, půdní, zemina
  da: jordbund, jordbundskort, jordtype, jord, muldjord, jordart
  de: Boden, Bodenkarte, Bodenart, Bodenkunde, Erdboden
  el: έδαφος, εδαφολογικός χάρτης, χώμα
  en: soil, soil map, soil type, topsoil, soil science
  es: suelo, mapa de suelos, edafología, tipo de suelo, tierra vegetal
  et: muld, mullakaart, mullastik, mullad, pinnas, mullakaardi
  fi: maaperä, maalaji, maaperäkartta, multa, maa-aines
  fr: sol agricole, carte des sols, pédologie, ?sol, type de sol, nature du sol, terre végétale
  ga: ithir, mapa ithreach, úir, cré
  hr: tlo, pedološka karta, tla, zemlja za sadnju
  hu: talaj, talajtérkép, földtípus, termőtalaj
  it: suolo, carta dei suoli, pedologia, tipo di suolo, terriccio
  lt: dirvožemis, dirva, žemė
  lv: augsne, augsnes karte
  mt: ħamrija, mappa tal-ħamrija
  nl: bodem, bodemkaart, grondsoort, ?aarde, bodemkunde
  pl: gleba, gleby, mapa glebowa, ziemia uprawna, gleboznawstwo
  pt: solos, carta de solos, pedologia, ?solo, terra vegetal, tipo de solo
  ro: hartă de soluri, pedologie, ?sol, soluri, pământ vegetal, tip de sol
  sk: pôda, pôdna mapa, pôdny, zemina
  sl: pedološka karta, talna karta, tla, ?prst, prst in tla, zemlja
  sv: jordart, jordmån, markkartering, jord, matjord
  see: soil analysis, agricultural land, contaminated site

soil analysis:
  bg: почвен анализ, плодородие на почвата, хумус, проба от почвата
  cs: rozbor půdy, úrodnost půdy, humus, vzorky půdy
  da: jordprøve, jordbundsanalyse, humus
  de: Bodenprobe, Bodenanalyse, Bodenfruchtbarkeit, Humus
  el: ανάλυση εδάφους, γονιμότητα εδάφους, εδαφολογική ανάλυση
  en: soil analysis, soil quality, soil fertility, soil organic carbon, soil test, soil sample
  es: análisis de suelos, fertilidad del suelo, materia orgánica, análisis de tierra
  et: mullaproov, mullaviljakus, huumus
  fi: maanäyte, viljavuustutkimus, humus, viljavuustutkimuksen, humuksen
  fr: analyse de sol, fertilité des sols, humus
  ga: anailís ithreach, torthúlacht ithreach, tástáil ithreach
  hr: analiza tla, plodnost tla, humus, uzorci tla
  hu: talajvizsgálat, talajminőség, humusz, talajvizsgálatok
  it: analisi del suolo, fertilità del suolo, humus, analisi del terreno
  lt: dirvožemio tyrimai, dirvožemio derlingumas, humusas
  lv: augsnes analīzes, augsnes auglība, humuss
  mt: analiżi tal-ħamrija, fertilità tal-ħamrija
  nl: bodemonderzoek, bodemvruchtbaarheid, grondmonster, humus
  pl: badanie gleby, żyzność gleby, próchnica, badanie gruntu, próbki gleby, pH gleby
  pt: análise de solos, fertilidade do solo, matéria orgânica, análise de terras
  ro: analiza solului, fertilitatea solului, humus, agrochimie
  sk: rozbor pôdy, úrodnosť pôdy, humus, vzorky pôdy
  sl: analiza tal, rodovitnost tal, humus, vzorci tal
  sv: jordprov, jordanalys, markbördighet, mull
  see: soil, fertiliser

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
  bg: ерозия на почвата, опустиняване, ерозия
  cs: eroze půdy, protierozní ochrana, eroze
  da: jorderosion, erosion
  de: Bodenerosion, Wüstenbildung, Erosion
  el: διάβρωση του εδάφους, ερημοποίηση
  en: soil erosion, desertification, land degradation
  es: erosión del suelo, desertificación
  et: mullaerosioon, kõrbestumine, kõrbestumise
  fi: maaperän eroosio, aavikoituminen, eroosio, aavikoitumisen
  fr: érosion des sols, désertification, érosion, dégradation des sols
  ga: creimeadh ithreach, gaineamhlú, gaineamhlaithe
  hr: erozija tla, dezertifikacija, erozija
  hu: talajerózió, elsivatagosodás, erózió
  it: erosione del suolo, desertificazione
  lt: dirvožemio erozija, dykumėjimas
  lv: augsnes erozija, pārtuksnešošanās
  mt: erożjoni tal-ħamrija, deżertifikazzjoni
  nl: bodemerosie, woestijnvorming, erosie
  pl: erozja gleby, pustynnienie, erozja
  pt: erosão do solo, desertificação, degradação do solo
  ro: eroziunea solului, deșertificare
  sk: erózia pôdy, dezertifikácia, erózia, erózií
  sl: erozija tal, dezertifikacija, erozija
  sv: jorderosion, markerosion, ökenspridning, erosion
  see: soil, drought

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
  see: farm management software, agricultural machinery

farm management software:
  bg: софтуер за земеделие, управление на ферма, приложение за фермери
  cs: software pro zemědělce, evidence pozemků, aplikace pro zemědělce
  da: landbrugssoftware, markprogram, markstyring
  de: Farmmanagement, Ackerschlagkartei, Agrarsoftware, Hofsoftware, Schlagkartei
  el: λογισμικό διαχείρισης αγροκτήματος, λογισμικό γεωργίας, αγροτικό λογισμικό
  en: farm management software, FMIS, field records, farm software, farm app
  es: software agrícola, cuaderno de campo digital, gestión agrícola, cuaderno de explotación, programa agrícola
  et: põlluraamat, põllumajandustarkvara, farmitarkvara, põlluraamatu
  fi: viljelysuunnittelu, maatilan hallintaohjelma, lohkokirjanpito, lohkokirjanpidon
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
  sk: softvér pre farmárov, evidencia pozemkov, aplikácia pre farmárov
  sl: program za vodenje kmetije, evidenca del na kmetiji, aplikacija za kmete
  sv: växtodlingsprogram, lantbruksprogram
  see: precision farming, farm

agricultural machinery:
  bg: земеделска техника, трактор, комбайн, селскостопански машини, земеделски машини
  cs: zemědělské stroje, traktor, kombajn, zemědělská technika
  da: landbrugsmaskiner, traktor, mejetærsker, maskinstation
  de: Landmaschinen, Traktor, Mähdrescher, ISOBUS, Trecker, ?Schlepper, Landtechnik
  el: γεωργικά μηχανήματα, τρακτέρ, αγροτικά μηχανήματα, ελκυστήρας, θεριστική μηχανή
  en: agricultural machinery, tractor, combine harvester, ISOBUS, farm machinery, farm equipment
  es: maquinaria agrícola, tractor, cosechadora, aperos, máquinas agrícolas
  et: põllumajandusmasinad, traktor, kombain, põllutöömasin, niiduk
  fi: maatalouskoneet, traktori, leikkuupuimuri, puimuri
  fr: machines agricoles, tracteur, moissonneuse-batteuse, matériel agricole, engins agricoles
  ga: innealra talmhaíochta, tarracóir, tarracóirí, meaisíní feirme, tarracóra
  hr: poljoprivredni strojevi, traktor, kombajn, poljoprivredna mehanizacija, poljoprivredni stroj
  hu: mezőgazdasági gép, traktor, kombájn, mezőgép
  it: macchine agricole, trattore, mietitrebbia, trattori, mezzi agricoli, macchinari agricoli
  lt: žemės ūkio technika, traktorius, kombainas, padargai
  lv: lauksaimniecības tehnika, traktors, kombains, lauksaimniecības mašīnas, pļaujmašīna
  mt: makkinarju agrikolu, trakter, trakters, tractor
  nl: landbouwmachines, tractor, maaidorser, ?trekker, traktor, landbouwvoertuig
  pl: maszyny rolnicze, ciągnik rolniczy, traktor, kombajn, ciągnik
  pt: máquinas agrícolas, trator, ceifeira-debulhadora, alfaias agrícolas
  ro: utilaje agricole, tractor, combină agricolă, tractoare, combine, mașini agricole
  sk: poľnohospodárske stroje, traktor, kombajn, poľnohospodárska technika
  sl: kmetijska mehanizacija, traktor, kombajn, traktorji, kmetijski stroji
  sv: lantbruksmaskiner, traktor, skördetröska, traktorer, tröska, jordbruksmaskiner
  see: farm, precision farming

livestock:
  bg: животновъдство, селскостопански животни, добитък, животновъд, отглеждане на животни, добитъци
  cs: živočišná výroba, hospodářská zvířata, chov zvířat, chov, chovatel, dobytek
  da: husdyr, husdyrproduktion, husdyrhold, dyrehold, kreaturer
  de: Viehhaltung, Nutztiere, Vieh, Tierhaltung, Viehzucht, Massentierhaltung
  el: κτηνοτροφία, ζωικό κεφάλαιο, παραγωγικά ζώα, ζωική παραγωγή
  en: livestock, farm animals, animal husbandry, animal farming, livestock farming, cattle farming
  es: ganadería, ganado, animales de granja, ganadero, explotación ganadera, reses
  et: loomakasvatus, põllumajandusloomad, kariloomad, loomapidamine, farmiloomad, loomapidamise
  fi: kotieläintuotanto, tuotantoeläimet, karjatalous, karja, kotieläimet, kotieläin, kotieläintuotannon
  fr: élevage, bétail, animaux d'élevage, cheptel, éleveur, animaux de ferme
  ga: beostoc, ainmhithe feirme, ainmhí feirme
  hr: stočarstvo, stoka, domaće životinje, uzgoj stoke, stočar
  hu: állattenyésztés, haszonállat, állatállomány, jószág, állattartás, állattartó, haszonállatok
  it: zootecnia, allevamento, bestiame, animali da allevamento
  lt: gyvulininkystė, ūkiniai gyvūnai, gyvuliai
  lv: lopkopība, lauksaimniecības dzīvnieki, mājlopi, lopi, mājdzīvnieki fermā
  mt: bhejjem, trobbija tal-annimali, annimali tal-irziezet, merħla
  nl: veeteelt, veehouderij, vee, landbouwhuisdieren, veehouder, veestapel, veeboer
  pl: hodowla zwierząt, zwierzęta gospodarskie, inwentarz żywy, hodowla, hodowca, zwierzęta hodowlane
  pt: pecuária, gado, animais de criação, criação de gado, criador de gado, pecuário, efetivo pecuário
  ro: zootehnie, creșterea animalelor, efective de animale, animale de fermă, șeptel, crescător de animale
  sk: živočíšna výroba, hospodárske zvieratá, chov zvierat, chov, chovateľ, dobytok, dobytku
  sl: živinoreja, rejne živali, živina, reja, rejec, rejca
  sv: djurhållning, boskap, lantbruksdjur, kreatur, djurbesättning, djuruppfödning, uppfödare
  see: cattle, pigs, poultry, animal feed

cattle:
  bg: говеда, крави, телета
  cs: skot, krávy, hovězí dobytek, tele, telata
  da: kvæg, køer, ko, kalve, malkekøer, kvægbrug
  de: Rinder, Kühe, Rinderhaltung, Kälber, Rinderbestand
  el: βοοειδή, αγελάδες, μοσχάρι
  en: cattle, cows, bovine, ?beef, calves, calf
  es: ganado bovino, ganado vacuno, vacas, bovino, terneros, vaca lechera, vacuno
  et: veised, lehmad, veis, veisekasvatus
  fi: nautakarja, nautaeläimet, lehmät, nauta, vasikka
  fr: bovins, vaches, bœuf, veau, élevage bovin
  ga: eallach, beithígh, bó, ba, mairteoil, laofheoil
  hr: goveda, krave, tele, bik
  hu: szarvasmarha, tehén, marha, borjú, tehenészet, tehenészeti
  it: bovini, mucche, vacche, vitello, allevamento bovino
  lt: galvijai, karvės, jautiena
  lv: liellopi, govis, piena lopkopība, govju
  mt: bhejjem tal-ifrat, baqar, baqra, ċanga
  nl: runderen, rundvee, koeien, koe, kalveren, melkvee
  pl: bydło, krowy, byk, cielęta, krów
  pt: bovinos, gado bovino, vacas, vitelo, bois
  ro: bovine, vaci, vite, vițel, taur
  sk: hovädzí dobytok, kravy, teľa
  sl: govedo, krave, tele, bik
  sv: nötkreatur, kor, ko, kalvar, nöt, mjölkkor
  see: livestock, milk, meat

milk:
  bg: мляко, млечни продукти, сирене, млечен, кашкавал, мандра, прясно мляко
  cs: mléko, mléčné výrobky, sýr, mlékárna, mlíko, ?máslo, mlékáren, jogurt
  da: mælk, mejeri, ost, mejeriprodukter, yoghurt, smør
  de: Milch, Milchprodukte, Molkerei, Käse, Joghurt, Butter, Milchkühe
  el: γάλα, γαλακτοκομικά, τυρί, γαλακτοκομείο, γάλακτος, γιαούρτι, φέτα
  en: milk, dairy, dairy products, cheese, butter, yoghurt, yogurt
  es: leche, productos lácteos, queso, lácteos, yogur, mantequilla, lechería
  et: piim, piimatooted, juust, piimandus, kohupiim, jogurt, piimatööstus
  fi: maito, maitotuotteet, juusto, meijeri, jogurtti, voi, maidon
  fr: lait, produits laitiers, fromage, laiterie, laitier, beurre, yaourt
  ga: bainne, táirgí déiríochta, cáis, déiríocht, im, iógart, uachtar
  hr: mlijeko, mliječni proizvodi, sir, mljekara, sirana, ?maslac, jogurt
  hu: tej, tejtermék, sajt, tejtermékek, joghurt, vaj, tejüzem
  it: latte, prodotti lattiero-caseari, formaggio, caseificio, latticini, burro, yogurt
  lt: pienas, pieno produktai, sūris, pieninė, varškė, jogurtas
  lv: piens, piena produkti, siers, biezpiens, jogurts
  mt: ħalib, prodotti tal-ħalib, ġobon, ġobna, ġbejniet, jogurt, butir
  nl: melk, zuivel, zuivelproducten, kaas, zuivelfabriek, yoghurt, boter
  pl: mleko, nabiał, produkty mleczne, sery, mleczarnia, mleczarstwo, ?masło
  pt: leite, laticínios, queijo, iogurte, manteiga, lacticínios
  ro: lapte, produse lactate, brânză, ?lactate, brânzeturi, iaurt, ?unt
  sk: mlieko, mliečne výrobky, syr, mliekareň, ?maslo, mliekarne
  sl: mleko, mlečni izdelki, sir, mlekarna, sirarna, ?maslo, jogurt
  sv: mjölk, mejeriprodukter, ost, mejeri, yoghurt, smör
  see: cattle, food

pigs:
  bg: свине, свиневъдство, прасе, свинско
  cs: prasata, chov prasat, prase, vepřín
  da: svin, grise, svineproduktion, smågrise
  de: Schweine, Schweinehaltung, Ferkel, Schweinemast, Schweinebestand
  el: χοίροι, χοιροτροφία, γουρούνι, χοιρινό
  en: pigs, swine, pig farming, pork, piglets
  es: porcino, cerdos, ganado porcino, lechón, cochinillo
  et: sead, seakasvatus, siga, sealiha
  fi: siat, sikatalous, sika, porsas, possu, sikatalouden, sian
  fr: porcs, élevage porcin, cochon, truie, porcin
  ga: muca, muicíneacht, muc, muiceoil, bagún, bagúin
  hr: svinje, svinjogojstvo, prasci, odojak
  hu: sertés, sertéstenyésztés, disznó, malac
  it: suini, maiali, suinicoltura, scrofa
  lt: kiaulės, kiaulininkystė, kiauliena
  lv: cūkas, cūkkopība, cūkgaļa
  mt: ħnieżer, ħanżir, majjal
  nl: varkens, varkenshouderij, varken, biggen
  pl: świnie, trzoda chlewna, prosięta, trzoda
  pt: suínos, porcos, suinicultura, leitão
  ro: porci, porcine, purcel, purcei
  sk: ošípané, chov ošípaných, prasatá, prasa, bravčové farmy
  sl: prašiči, prašičereja, pujsi, svinja
  sv: grisar, svin, smågrisar, svinuppfödning
  see: livestock, meat, animal disease

poultry:
  bg: птици за угояване, птицевъдство, кокошки, яйца, пилета, пилешко
  cs: drůbež, slepice, vejce, kuřata, vajíčka, kuře
  da: fjerkræ, høns, æg, kylling
  de: Geflügel, Hühner, Eier, Ei, Hennen
  el: πουλερικά, κοτόπουλα, αυγά, κότες, πτηνοτροφία
  en: poultry, chicken, eggs, hens, turkey farming
  es: aves de corral, avicultura, pollos, huevos, gallinas, avícola
  et: kodulinnud, kanad, munad, linnukasvatus
  fi: siipikarja, kanat, kananmunat, muna, broileri
  fr: volailles, poulets, œufs, aviculture, poule, oeufs
  ga: éanlaith chlóis, sicíní, uibheacha, sicín, cearc, cearca, ubh
  hr: perad, kokoši, jaja, pilići, piletina
  hu: baromfi, csirke, tojás, tyúk, kacsa, pulyka, liba
  it: pollame, avicoltura, polli, uova, galline
  lt: paukštininkystė, vištos, kiaušiniai, vištiena
  lv: mājputni, vistas, olas, putnkopība
  mt: tjur tal-irziezet, tiġieġ, bajd, fniek, fenek
  nl: pluimvee, kippen, eieren, kip, ei, pluimveehouderij, legkippen
  pl: drób, kury, jaja, kurczaki, jajka, drobiarstwo, fermy drobiu
  pt: aves de capoeira, avicultura, frangos, ovos, galinhas, ovo
  ro: păsări de curte, găini, ouă, ?pui, curcan
  sk: hydina, sliepky, vajcia, kurčatá, vajíčka
  sl: perutnina, kokoši, jajca, piščanci
  sv: fjäderfä, höns, ägg, kyckling
  see: livestock, meat

sheep and goats:
  bg: овце, кози, агнета
  cs: ovce, kozy, ovčín
  da: fårehold, geder, lam, ?får, lammekød
  de: Schafe, Ziegen, Schafhaltung
  el: πρόβατα, αίγες, αιγοπρόβατα, κατσίκες, αρνί
  en: sheep, goats, lamb, ewe
  es: ovino, caprino, ovejas, cabras, cordero
  et: lambad, kitsed, lammas, kits, lambakasvatus
  fi: lampaat, vuohet, lammas, vuohi, karitsa
  fr: ovins, caprins, moutons, chèvres, agneau, brebis
  ga: caoirigh, gabhair, gabhar, uaineoil, uain, ?caora
  hr: ovce, koze, janjci, ovčar
  hu: juh, kecske, birka, bárány, juhászat, kecskék, birkák
  it: ovini, caprini, pecore, capre, agnello, ovicaprini
  lt: avys, ožkos, aviena
  lv: aitas, aitkopība, kazkopība, ?kazas
  mt: nagħaġ, mogħoż, nagħġa, mogħża
  nl: schapen, geiten, lammeren
  pl: owce, kozy, owiec
  pt: ovinos, caprinos, ovelhas, cabras, borrego, cordeiro
  ro: ovine, caprine, oi, capre, oaie, miel, miei
  sk: ovce, kozy, salaš
  sl: ovce, koze, drobnica, ovčereja
  sv: fårskötsel, getter, lamm, ?får, get, fårfarm, baggar
  see: livestock, pasture

horse:
  bg: кон, коне, езда, конна езда, конен, конни
  cs: kůň, koně, jezdectví, jízda na koni, koňský, jízdárna, jízdáren
  da: hest, ridning, rideskole, ride, pony, ridecenter, ridecentre
  de: Pferd, Pferde, Reiten, Reitstall, Reiterhof, Pony
  el: άλογο, άλογα, ιπποειδή, ιππασία, ίππος
  en: horse, horses, equestrian, riding, pony, horse riding
  es: caballo, caballos, equino, hípica, yegua, ecuestre, equitación
  et: hobune, hobused, ratsutamine, ratsatalu, ratsutamise
  fi: hevonen, hevoset, ratsastus, ratsastuskoulu, poni, heppa, ratsastuksen
  fr: cheval, chevaux, équidés, équitation, équestre, centre équestre, équin
  ga: capall, capaill, marcaíocht, each, marcaíochta
  hr: konj, konji, jahanje, jahati, konjički, kobila
  hu: ló, lovak, lovaglás, lovarda, lovagolni, póni, lovas
  it: cavallo, cavalli, equini, equitazione, maneggio, equestre, ippica
  lt: arklys, arkliai, žirgai, jojimas, žirgynas
  lv: zirgs, zirgi, jāšana, zirgaudzētava, staļļi
  mt: żiemel, żwiemel
  nl: paard, paarden, paardrijden, paardensport, manege, pony
  pl: koń, konie, jeździectwo, jazda konna, stadnina, koniem
  pt: cavalo, cavalos, equinos, equitação, hípico, equestre, égua
  ro: cal, cai, cabaline, echitație, ecvestru, călărie, iapă
  sk: kôň, kone, jazdectvo, jazda na koni, konský
  sl: konj, konji, jahanje, jahati, konjeništvo
  sv: häst, hästar, ridning, ridskola, ridhus, ponny, rida
  see: livestock, sport

beekeeping:
  bg: пчеларство, пчели, ?мед, пчелар, кошер, пчелен мед
  cs: včelařství, včely, včelí med, včelař
  da: biavl, bier, honning, bistade, bifamilie
  de: Imkerei, Bienen, Honig, Imker, Bienenvölker
  el: μελισσοκομία, μέλισσες, μέλι
  en: beekeeping, bees, honey, apiary, beehive, hives
  es: apicultura, abejas, miel, colmena, apicultor
  et: mesindus, mesilased, mesi, mesinik, mesila, mesilane
  fi: mehiläiset, mehiläistarhaus, hunaja, mehiläinen, mehiläishoitaja, mehiläispesä, mehiläistarhauksen
  fr: apiculture, abeilles, miel, ruche, apiculteur, ruchers
  ga: beachaireacht, beacha, mil, beach, beachaire, coirceog, coirceoige
  hr: pčelarstvo, pčele, pčelinji med, ?med, pčelar, košnice
  hu: méhészet, méhek, méz, kaptár, méhészeti
  it: apicoltura, miele, alveare, apicoltore, alveari, arnia, ?ape
  lt: bitininkystė, bitės, medus, bitininkas, avilys, bičių
  lv: biškopība, bites, medus, bitenieks, strops
  mt: trobbija tan-naħal, naħal, għasel, naħla
  nl: bijenteelt, imkerij, bijen, honing, imker, bijenvolk
  pl: pszczelarstwo, pszczoły, miód, pasieka, ule
  pt: apicultura, abelhas, mel, colmeia, apicultor
  ro: apicultură, albine, miere, apicultor, stup, stupină
  sk: včelárstvo, včely, včelí med, včelár
  sl: čebelarstvo, čebele, čebelji med, ?med, čebelar, panj
  sv: biodling, honungsbin, honung, biodlare, bin, bikupa
  see: insects, agriculture

animal feed:
  bg: фураж, храна за животни
  cs: krmivo, krmiva, krmení, granule
  da: foder, dyrefoder, hundefoder, kattemad
  de: Futtermittel, Tierfutter, Viehfutter, Futter, Hundefutter
  el: ζωοτροφές, σανός
  en: animal feed, fodder, feed additives, silage, feedstuff
  es: piensos, alimentación animal, forraje, heno, ensilado
  et: sööt, loomasööt, söödad, hein, silo, loomasööda
  fi: rehu, eläinten rehu, koiranruoka, kissanruoka, koiranruoan, kissanruoan
  fr: alimentation animale, fourrage, aliments pour animaux, aliment bétail, foin, ensilage
  ga: beatha ainmhithe, fodar, féar tirim, sadhlas, sadhlais
  hr: stočna hrana, krmivo, hrana za životinje, silaža
  hu: takarmány, állateledel, táp, kutyatáp, macskaeledel
  it: mangimi, foraggio, fieno, insilato
  lt: pašarai, šienas
  lv: lopbarība, dzīvnieku barība, siens, barība dzīvniekiem
  mt: għalf tal-annimali, għalf
  nl: diervoeder, veevoer, ?voer, hondenvoer, kattenvoer
  pl: pasza, pasze, karma, karma dla zwierząt
  pt: alimentos para animais, ração, forragem, rações, feno, silagem, forragens
  ro: furaje, hrană pentru animale, ?fân, nutreț, siloz furajer
  sk: krmivo, krmivá, kŕmenie, granule
  sl: krma, krmila, krmila za živali, hrana za živali
  sv: foder, djurfoder, hundmat, kattmat, fodermedel
  see: livestock

pasture:
  bg: пасища, ливади, тревни площи, пасище, сено, паша
  cs: pastvina, louka, travní porosty, pastva, seno, pastev
  da: græsareal, eng, græsning
  de: Grünland, Wiese, Weideland, ?Weide
  el: βοσκότοπος, λιβάδι, βοσκή
  en: pasture, grassland, meadow, grazing, ?grass growth
  es: pastos, pradera, pastizal, dehesa, prado
  et: rohumaa, karjamaa, niit, heinamaa, niidi
  fi: laidun, niitty, nurmi
  fr: prairie, pâturage, herbages, pâture
  ga: féarach, féarthalamh, móinéar, móinéir, páirc féaraigh, móinéirí
  hr: pašnjak, livada, travnjak, pašnjaci, sijeno, ispaša
  hu: legelő, gyep, rét, kaszáló
  it: pascolo, ?prato, prati, alpeggio, malga
  lt: pievos, ganyklos
  lv: ganības, pļavas, zālāji
  mt: mergħat, art tal-ħaxix
  nl: grasland, weiland, weide
  pl: pastwisko, łąka, użytki zielone, wypas, siano
  pt: pastagem, prado, pastagens, ?pasto, montado
  ro: pășune, fâneață, pajiște, izlaz, fânețe
  sk: pasienky, lúky, trávne porasty, pasienok, pastva, seno
  sl: pašnik, travnik, travinje, paša, seno
  sv: betesmark, bete, gräsmark, äng
  see: livestock, agricultural land

animal disease:
  bg: болести по животните, африканска чума по свинете, птичи грип, бяс, шап
  cs: nákazy zvířat, africký mor prasat, ptačí chřipka, vzteklina, slintavka, slintavek
  da: husdyrsygdomme, fugleinfluenza, svinepest, dyresygdom, mund- og klovesyge, afrikansk svinepest
  de: Tierseuchen, Tierkrankheiten, Vogelgrippe, Afrikanische Schweinepest, Schweinepest, Maul- und Klauenseuche
  el: νόσοι των ζώων, γρίπη των πτηνών, πανώλη των χοίρων, ζωονόσοι, αφθώδης πυρετός, ευλογιά προβάτων
  en: animal disease, avian influenza, African swine fever, animal health, bird flu, foot and mouth, bluetongue
  es: sanidad animal, gripe aviar, peste porcina africana, enfermedades animales, fiebre aftosa, lengua azul, tuberculosis bovina
  et: loomataudid, linnugripp, sigade Aafrika katk, loomataud, marutaud, seakatk
  fi: eläintaudit, lintuinfluenssa, afrikkalainen sikarutto, sikarutto, eläintauti, suu- ja sorkkatauti
  fr: maladies animales, grippe aviaire, peste porcine africaine, santé animale, fièvre aphteuse, fièvre catarrhale, épizootie
  ga: galair ainmhithe, fliú éanúil
  hr: bolesti životinja, ptičja gripa, afrička svinjska kuga, bjesnoća, slinavka
  hu: állatbetegség, madárinfluenza, afrikai sertéspestis, sertéspestis, állatjárvány, száj- és körömfájás
  it: malattie animali, influenza aviaria, peste suina africana, sanità animale, brucellosi, afta epizootica, blue tongue
  lt: gyvūnų ligos, paukščių gripas, afrikinis kiaulių maras
  lv: dzīvnieku slimības, putnu gripa, Āfrikas cūku mēris
  mt: mard tal-annimali, influwenza tat-tjur
  nl: dierziekten, vogelgriep, Afrikaanse varkenspest, mond-en-klauwzeer, blauwtong, veeziekte
  pl: choroby zwierząt, ptasia grypa, afrykański pomór świń, ASF, wścieklizna
  pt: doenças dos animais, gripe aviária, peste suína africana, saúde animal, língua azul, febre aftosa, brucelose
  ro: boli ale animalelor, gripă aviară, pesta porcină africană, pestă porcină, boală la animale, febră aftoasă, bluetongue
  sk: choroby zvierat, vtáčia chrípka, africký mor ošípaných, besnota, slintačka
  sl: bolezni živali, ptičja gripa, afriška prašičja kuga, steklina, slinavka
  sv: djursjukdomar, fågelinfluensa, afrikansk svinpest, mul- och klövsjuka, svinpest
  see: livestock, veterinary medicine

animal identification:
  bg: идентификация на животните, ушни марки, регистър на животните, чип за куче, чипиране
  cs: označování zvířat, ušní známky, evidence zvířat, čipování psů, ušních známek
  da: øremærker, dyreregister, mærkning af dyr, dyreregistre
  de: Tierkennzeichnung, Ohrmarken, Viehdatenbank, HIT-Datenbank
  el: σήμανση ζώων, ενώτια, μητρώο ζώων, τσιπ ζώων
  en: animal identification, ear tags, animal register, pet microchip, livestock passport
  es: identificación animal, crotales, registro de animales, microchip animal
  et: loomade register, kõrvamärgid, loomade kiibistamine, mikrokiip loomale, loomade kiibistamise
  fi: eläinten merkintä, korvamerkki, eläinrekisteri
  fr: identification animale, boucles auriculaires, puce électronique animale, I-CAD
  ga: sainaithint ainmhithe, clib chluaise, clibeáil ainmhithe, micrishlis ainmhí
  hr: označavanje životinja, ušne markice, registar životinja, čipiranje pasa
  hu: állatazonosítás, füljelző, ENAR
  it: identificazione animale, anagrafe zootecnica, marche auricolari, microchip animali, BDN, marca auricolare
  lt: gyvūnų ženklinimas, ūkinių gyvūnų registras, gyvūnų čipavimas, mikroschema gyvūnui
  lv: dzīvnieku reģistrs, krotālijas, dzīvnieku apzīmēšana, dzīvnieku čipēšana
  mt: identifikazzjoni tal-annimali, mikroċippa tal-annimali
  nl: identificatie en registratie dieren, oormerken
  pl: identyfikacja zwierząt, kolczyki dla bydła, rejestr zwierząt, czip dla psa, kolczykowanie
  pt: identificação animal, marcas auriculares, registo animal, microchip animal, SNIRA, brinco auricular
  ro: identificarea animalelor, crotalii, pașaport animal
  sk: označovanie zvierat, ušné značky, centrálna evidencia hospodárskych zvierat, čipovanie psov, ušných značiek
  sl: označevanje živali, ušesne znamke, register živali, čipiranje psov
  sv: djurregister, öronmärken, märkning av djur
  see: livestock, traceability

meat:
  bg: месо, месни продукти, кланица, свинско месо, телешко, пилешко месо, колбаси
  cs: maso, masné výrobky, jatka, vepřové, hovězí, kuřecí, řeznictví
  da: kød, kødprodukter, slagteri, slagter, pølser, skinke
  de: Fleisch, Wurst, Schlachthof, Fleischerei, Metzgerei, Metzger, Schinken
  el: κρέας, σφαγείο, κρεοπωλείο, κρεατικά, χασάπικο, αλλαντικά
  en: meat, slaughterhouse, butcher, abattoir, sausages, ham
  es: carne, productos cárnicos, matadero, carnicería, cárnico, embutidos, jamón
  et: liha, lihatooted, tapamaja, lihatööstus, lihapood, vorst, lihapoe
  fi: liha, lihatuotteet, teurastamo, makkara, kinkku, lihakauppa
  fr: viande, abattoir, boucherie, charcuterie, boucher, steak
  ga: feoil, seamlas, búistéir, feola, búistéirí, ispíní, seamlais
  hr: meso, mesni proizvodi, klaonica, svinjetina, govedina, mesnica, kobasice
  hu: hús, húskészítmény, vágóhíd, hentes, kolbász, sonka, húsbolt
  it: carne, macello, salumi, macelleria, mattatoio, salame, macellaio
  lt: mėsa, mėsos produktai, skerdykla, mėsinė, dešra
  lv: gaļa, gaļas produkti, kautuve, desa
  mt: laħam, biċċerija, biċċier, zalzett, laħma
  nl: vlees, slachthuis, slager, slagerij, worst, ham, slachthuizen
  pl: mięso, wędliny, rzeźnia, wieprzowina, wołowina, kiełbasa, ubojnia
  pt: carne, matadouro, talho, enchidos, presunto, açougue, chouriço
  ro: carne, mezeluri, abator, măcelărie, cărnuri, șuncă, cârnați
  sk: mäso, mäsové výrobky, bitúnok, bravčové, hovädzie, kuracie, mäsiarstvo
  sl: meso, mesni izdelki, klavnica, svinjina, govedina, piščanec, mesnica
  sv: kött, slakteri, charkuterier, korv, skinka, köttbutik, slaktare
  see: food, livestock

food:
  bg: храна, храни, хранителни продукти, хранителен, ядене, хранителни стоки, хранителни
  cs: potraviny, potravina, jídlo, strava, potravinářský, jídel
  da: fødevarer, mad, madvarer, ?spise, måltider, dagligvarer
  de: Lebensmittel, Nahrungsmittel, Ernährungswirtschaft, ?Essen, Nahrung, ?Speisen
  el: τρόφιμα, φαγητό, φαΐ, τροφή
  en: food, foodstuffs, groceries, ?eat, food products
  es: alimentos, comida, alimentación, alimentario, productos alimenticios, comestibles
  et: toit, toiduained, toidukaubad, toidud, söök, söögikoht, toitu
  fi: ruoka, elintarvikkeet, ruokatavara, syödä, ravinto, ruoan, ravinnon
  fr: alimentation, aliments, denrées alimentaires, nourriture, produits alimentaires, manger, alimentaire
  ga: bia, béilí, béile, bianna, earraí grósaeireachta
  hr: hrana, namirnice, prehrambeni proizvodi, prehrambeni, jelo, živežne namirnice
  hu: élelmiszer, étel, ennivaló, enni
  it: alimenti, cibo, generi alimentari, prodotti alimentari, mangiare
  lt: maistas, maisto produktai, valgis
  lv: pārtika, pārtikas produkti, ēdiens, ēst
  mt: ikel, prodotti tal-ikel, ikliet
  nl: voedsel, levensmiddelen, voedingsmiddelen, ?eten, voedingswaren, maaltijden
  pl: żywność, produkty spożywcze, jedzenie, spożywczy, artykuły spożywcze
  pt: alimentos, comida, géneros alimentícios, alimentação, produtos alimentares
  ro: alimente, mâncare, produse alimentare, alimentar, mâncăruri, hrană
  sk: potravina, jedlo, strava, potravinový, jediel
  sl: živila, hrana, živilo, jedi, prehrambeni, živilski
  sv: livsmedel, mat, matvaror, ?äta, måltider
  see: nutrition, food safety, food industry

food safety:
  bg: безопасност на храните, опасни храни, хранително отравяне, салмонела
  cs: bezpečnost potravin, nebezpečné potraviny, salmonela
  da: fødevaresikkerhed, fødevareforgiftning, salmonella, madforgiftning
  de: Lebensmittelsicherheit, Lebensmittelwarnung, Lebensmittelvergiftung, Salmonellen
  el: ασφάλεια τροφίμων, ΕΦΕΤ, υγιεινή τροφίμων
  en: food safety, food recall, food alert, foodborne illness, food poisoning
  es: seguridad alimentaria, alerta alimentaria, seguridad de los alimentos, AESAN, retirada de alimentos
  et: toiduohutus, toidumürgistus, toidu ohutus
  fi: elintarviketurvallisuus, ruokamyrkytys, salmonella, elintarviketurvallisuuden, ruokamyrkytyksen
  fr: sécurité sanitaire des aliments, rappel de produits alimentaires, intoxication alimentaire, sécurité des aliments, rappel alimentaire, hygiène alimentaire
  ga: sábháilteacht bia, aisghairm bia, sláinteachas bia, nimhiú bia, FSAI
  hr: sigurnost hrane, trovanje hranom, salmonela, pokvarena hrana
  hu: élelmiszer-biztonság, ételmérgezés, szalmonella
  it: sicurezza alimentare, allerta alimentare, richiamo alimentare, ritiro alimenti, igiene degli alimenti
  lt: maisto sauga, maisto apsinuodijimas, maisto saugumas, VMVT
  lv: pārtikas nekaitīgums, pārtikas drošums, PVD
  mt: sigurtà tal-ikel, sikurezza tal-ikel, iġjene tal-ikel
  nl: voedselveiligheid, voedselvergiftiging, salmonella
  pl: bezpieczeństwo żywności, zatrucie pokarmowe, skażona żywność, salmonella
  pt: segurança alimentar, intoxicação alimentar, alerta alimentar, higiene alimentar, retirada de alimentos
  ro: siguranța alimentelor, siguranță alimentară, alerte alimentare, ANSVSA, retragere produse alimentare
  sk: bezpečnosť potravín, otrava jedlom, salmonela
  sl: varnost živil, varnost hrane, zastrupitev s hrano, salmonela, pokvarjena hrana
  sv: livsmedelssäkerhet, matförgiftning, salmonella, säker mat
  see: food, food inspection, product safety

food inspection:
  bg: контрол на храните, проверки на заведения, БАБХ, агенция по храните
  cs: potravinářská inspekce, kontrola potravin, SZPI, hygienická kontrola
  da: fødevarekontrol, smileyordning, kontrolrapport, smiley, smileyrapport, Fødevarestyrelsen
  de: Lebensmittelkontrolle, Lebensmittelüberwachung, Hygieneampel, Hygienekontrolle
  el: έλεγχος τροφίμων, υγειονομικός έλεγχος, υγειονομικές επιθεωρήσεις
  en: food inspection, food hygiene rating, restaurant inspection, food inspector, hygiene inspection
  es: control de alimentos, inspección sanitaria, inspección de alimentos, inspección de sanidad, control sanitario restaurantes
  et: toidukontroll, toidujärelevalve
  fi: elintarvikevalvonta, Oiva, Oiva-raportti, elintarviketarkastaja
  fr: contrôle sanitaire des aliments, inspection alimentaire, Alim'confiance, contrôle d'hygiène, contrôle sanitaire restaurant
  ga: cigireacht bia, iniúchadh bia
  hr: kontrola hrane, sanitarna inspekcija, sanitarni inspektor, HAPIH
  hu: élelmiszer-ellenőrzés, Nébih, élelmiszerbiztonsági ellenőrzés, higiéniai ellenőrzés
  it: controllo degli alimenti, ispezione igienico-sanitaria, controlli igienici, NAS carabinieri
  lt: maisto kontrolė, maisto produktų patikra
  lv: pārtikas uzraudzība, pārtikas kontrole
  mt: spezzjoni tal-ikel, kontroll tal-ikel
  nl: voedselinspectie, horeca-inspectie, NVWA, hygiënecontrole, FAVV
  pl: kontrola żywności, sanepid, inspekcja sanitarna, kontrola sanitarna
  pt: controlo alimentar, inspeção alimentar, ASAE, fiscalização alimentar, inspeção sanitária
  ro: control alimentar, inspecția alimentelor, DSVSA, control sanitar-veterinar, inspecție sanitară veterinară
  sk: kontrola potravín, potravinová inšpekcia, hygienická kontrola, RÚVZ
  sl: nadzor živil, inšpekcija za hrano, UVHVVR, živilska inšpekcija
  sv: livsmedelskontroll, restaurangkontroll, livsmedelsinspektör, smiley för restauranger
  see: food safety, restaurant

food labelling:
  bg: етикетиране на храни, хранителни добавки Е, състав на храните, етикет на храна, алергени в храните
  cs: označování potravin, složení potravin, přídatné látky, éčka v potravinách, složení výrobku, alergeny v jídle, přídatných látek
  da: fødevaremærkning, ingredienser, tilsætningsstoffer, E-numre, varedeklaration, nøglehulsmærket
  de: Lebensmittelkennzeichnung, Nutri-Score, Zutaten, Zusatzstoffe, Inhaltsstoffe
  el: επισήμανση τροφίμων, συστατικά τροφίμων, ετικέτα τροφίμων
  en: food labelling, Nutri-Score, ingredients, food additives, nutrition label, allergens on labels
  es: etiquetado de alimentos, Nutri-Score, ingredientes, aditivos alimentarios, información nutricional, aditivos, alérgenos alimentarios
  et: toidu märgistamine, koostisosad, lisaained
  fi: elintarvikkeiden merkinnät, ainesosat, lisäaineet, ravintosisältö, E-koodi, tuoteseloste, ravintosisällön
  fr: étiquetage alimentaire, Nutri-Score, ingrédients, additifs alimentaires, additifs, étiquette alimentaire, nutriscore
  ga: lipéadú bia, comhábhair
  hr: označavanje hrane, sastojci, prehrambeni aditivi, sastojak, alergeni u hrani, deklaracija proizvoda
  hu: élelmiszer-jelölés, összetevők, adalékanyag, E-számok, allergének jelölése, élelmiszercímke, élelmiszercímkék
  it: etichettatura alimentare, ingredienti, additivi alimentari, etichetta alimentare, tabella nutrizionale, Nutri-Score
  lt: maisto ženklinimas, sudedamosios dalys, maisto priedai
  lv: pārtikas marķējums, sastāvdaļas pārtikā, pārtikas piedevas
  mt: tikkettar tal-ikel, ingredjenti
  nl: voedseletikettering, Nutri-Score, ingrediënten, E-nummers, voedseletiket, allergeneninformatie
  pl: etykietowanie żywności, Nutri-Score, ?składniki, dodatki do żywności, etykieta żywności, skład produktu, kalorie
  pt: rotulagem alimentar, ingredientes, aditivos alimentares, rótulo alimentar, informação nutricional, aditivos, Nutri-Score
  ro: etichetarea alimentelor, ingrediente, aditivi alimentari, aditivi, valori nutriționale, Nutri-Score
  sk: označovanie potravín, zloženie potravín, prídavné látky, éčka, zloženie výrobku, prídavných látok, éčok
  sl: označevanje živil, sestavine živil, aditivi, sestavine, alergeni v hrani
  sv: livsmedelsmärkning, ingredienser, livsmedelstillsatser, innehållsförteckning, E-nummer, tillsatser
  see: food, nutrition, allergy

food waste:
  bg: хранителни загуби, разхищение на храна, изхвърляне на храна
  cs: plýtvání potravinami, vyhazování jídla
  da: madspild, madrester, stop spild
  de: Lebensmittelverschwendung, Lebensmittelabfälle, Foodsharing, Essen retten, weggeworfene Lebensmittel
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
  pl: marnowanie żywności, marnowanie jedzenia, jadłodzielnia
  pt: desperdício alimentar, desperdício de comida, sobras de comida
  ro: risipă alimentară, risipa de alimente, alimente aruncate
  sk: plytvanie potravinami, vyhadzovanie jedla
  sl: zavržena hrana, izguba hrane, odpadna hrana, metanje hrane stran
  sv: matsvinn, livsmedelssvinn, matrester, slängd mat
  see: biowaste, food

food bank:
  bg: хранителна банка, хранителна помощ
  cs: potravinová banka, potravinová pomoc
  da: fødevarebank, maduddeling
  de: Lebensmitteltafel, Lebensmittelausgabe, ?Tafel
  el: τράπεζα τροφίμων, κοινωνικό παντοπωλείο, συσσίτιο
  en: food bank, food aid, soup kitchen, food parcel
  es: banco de alimentos, ayuda alimentaria, comedor social, reparto de alimentos
  et: toidupank, toiduabi, toidujagamine, toidupanga, toidujagamise
  fi: ruoka-apu, ruokapankki, ruoka-avun, ruokapankin
  fr: banque alimentaire, aide alimentaire, Restos du Cœur, épicerie solidaire, colis alimentaire
  ga: banc bia
  hr: banka hrane, pomoć u hrani, socijalna samoposluga
  hu: élelmiszerbank, élelmiszersegély
  it: banco alimentare, aiuti alimentari, pacco alimentare, mensa dei poveri
  lt: maisto bankas, parama maistu, labdaros valgykla
  lv: pārtikas banka, pārtikas pakas
  mt: bank tal-ikel
  nl: voedselbank, voedselhulp
  pl: bank żywności, pomoc żywnościowa, paczki żywnościowe, paczek żywnościowych
  pt: banco alimentar, ajuda alimentar, cabaz alimentar, distribuição de alimentos
  ro: bancă de alimente, ajutor alimentar, cantină socială, pachete cu alimente
  sk: potravinová banka, potravinová pomoc
  sl: banka hrane, pomoč v hrani
  sv: matbank, matutdelning
  see: food, social services

food security:
  bg: продоволствена сигурност, глад
  cs: potravinová bezpečnost, hlad ve světě
  da: fødevareforsyning, sult, fødevareforsyningssikkerhed
  de: Ernährungssicherheit, Hunger, Lebensmittelversorgung
  el: επισιτιστική ασφάλεια, πείνα
  en: food security, food supply, hunger, famine, food shortage
  es: suministro de alimentos, hambre, abastecimiento alimentario, hambruna, soberanía alimentaria
  et: toidujulgeolek, nälg
  fi: ruokaturva, elintarvikehuolto, nälkä, elintarvikehuollon
  fr: sécurité alimentaire, approvisionnement alimentaire, faim, famine, souveraineté alimentaire, sécurité des approvisionnements
  ga: slándáil bia, ocras, ocrais
  hr: prehrambena sigurnost, glad
  hu: élelmezésbiztonság, élelmiszer-ellátás, éhezés
  it: sicurezza degli approvvigionamenti alimentari, fame nel mondo, carestia, sovranità alimentare
  lt: aprūpinimas maistu, apsirūpinimas maistu, badas
  lv: pārtikas nodrošinājums, bads
  mt: sigurtà alimentari, ġuħ
  nl: voedselzekerheid, voedselvoorziening, honger
  pl: bezpieczeństwo żywnościowe, głód
  pt: segurança do abastecimento alimentar, fome, soberania alimentar, segurança no abastecimento
  ro: securitate alimentară, foamete, aprovizionare cu alimente
  sk: potravinová bezpečnosť, hlad
  sl: prehranska varnost, lakota, samooskrba s hrano
  sv: livsmedelsförsörjning, tryggad livsmedelsförsörjning, hunger
  see: food, agriculture

food prices:
  bg: цени на храните, цени на хранителни стоки, поскъпване на храните
  cs: ceny potravin, zdražování potravin
  da: fødevarepriser, madpriser
  de: Lebensmittelpreise, Brotpreis
  el: τιμές τροφίμων, καλάθι του νοικοκυριού, τιμές σουπερμάρκετ
  en: food prices, grocery prices, price of food, supermarket prices
  es: precios de los alimentos, precio de la comida
  et: toiduainete hinnad, toiduhinnad, toidu hinnad
  fi: ruoan hinta, elintarvikkeiden hinnat
  fr: prix alimentaires, prix des denrées alimentaires, prix des aliments, prix des courses
  ga: praghsanna bia
  hr: cijene hrane, cijene prehrambenih proizvoda, poskupljenje hrane
  hu: élelmiszerárak, élelmiszerár-figyelő
  it: prezzi dei prodotti alimentari, prezzi degli alimenti, prezzi alimentari, costo della spesa
  lt: maisto kainos, maisto produktų kainos
  lv: pārtikas cenas
  mt: prezzijiet tal-ikel
  nl: voedselprijzen, boodschappenprijzen
  pl: ceny żywności, ceny jedzenia, ceny w sklepach, ceny chleba
  pt: preços dos alimentos, preço da comida
  ro: prețurile alimentelor, preț alimente
  sk: ceny potravín, zdražovanie potravín
  sl: cene živil, cene hrane, podražitve hrane
  sv: matpriser, livsmedelspriser, matkassens pris, dyr mat
  see: food, agricultural prices

agricultural prices:
  bg: цени на селскостопански продукти, зърнена борса, изкупни цени, цена на пшеницата
  cs: ceny zemědělských výrobců, zemědělské komodity, výkupní ceny, cena pšenice
  da: landbrugspriser, kornpriser
  de: Agrarpreise, Erzeugerpreise, Agrarmarkt, Getreidepreis
  el: τιμές αγροτικών προϊόντων
  en: agricultural prices, farm gate prices, grain prices, wheat price, milk price
  es: precios agrarios, precios agrícolas, lonjas agrarias, precio del trigo, ?lonja, precios en origen
  et: põllumajandustoodete hinnad, kokkuostuhinnad
  fi: maataloustuotteiden hinnat, tuottajahinnat, viljan hinta
  fr: prix agricoles, marchés agricoles, cotations agricoles, cours des céréales, prix du blé
  ga: praghsanna talmhaíochta
  hr: cijene poljoprivrednih proizvoda, TISUP, otkupne cijene, cijena pšenice
  hu: termelői ár, agrárpiac, agrárárak
  it: prezzi agricoli, borsa merci agricola, prezzo del grano, quotazioni cereali
  lt: žemės ūkio produktų kainos, supirkimo kainos, grūdų kainos
  lv: lauksaimniecības produktu cenas, iepirkuma cenas
  mt: prezzijiet agrikoli
  nl: landbouwprijzen, agrarische prijzen
  pl: ceny skupu, ceny produktów rolnych, ceny zbóż, cena pszenicy, ceny skupu zbóż
  pt: preços agrícolas, mercados agrícolas, preço do trigo, cotações agrícolas, SIMA
  ro: prețuri agricole, prețul cerealelor, preț grâu, bursa cerealelor
  sk: ceny poľnohospodárskych výrobkov, poľnohospodárske komodity, výkupné ceny, cena pšenice, výkupných cien
  sl: cene kmetijskih proizvodov, odkupne cene, cena pšenice
  sv: jordbrukspriser, avräkningspriser, spannmålspris
  see: agriculture, food prices

bread:
  bg: хляб, пекарна, брашно, хлебар, хлебарница, питка, тестени изделия
  cs: chléb, pečivo, pekárna, mouka, pekař, rohlík, pekařství
  da: brød, bageri, mel, bager, rugbrød, kager
  de: Brot, Bäckerei, Backwaren, Mehl, Bäcker, Brötchen, Gebäck
  el: ψωμί, αρτοποιείο, αλεύρι, φούρνος, αρτοποιία, άρτος
  en: bread, bakery, flour, baker, bread rolls, pastry, cake
  es: pan, panadería, harina, panadero, horno de pan, pastelería
  et: leib, pagaritooted, jahu, sai, pagar, pagariäri, leivatööstus
  fi: leipä, leipomo, jauho, leipomotuote, pulla, leipuri, leivän
  fr: pain, boulangerie, farine, boulanger, pâtisserie, baguette
  ga: arán, bácús, plúr, báicéir, aráin, bácáil, plúir
  hr: kruh, pekarnica, brašno, pekara, pecivo
  hu: kenyér, pékség, liszt, pék, péksütemény, kifli, pékáru
  it: pane, panificio, farina, panetteria, fornaio, ?forno, panifici
  lt: duona, kepykla, miltai, bandelės, kepėjas
  lv: maize, maiznīca, milti, bulciņas, maiznieks
  mt: ħobż, furnar, dqiq, pastizzi, forn
  nl: brood, bakkerij, meel, bakker, broodjes, gebak
  pl: chleb, piekarnia, mąka, pieczywo, bułki, piekarz
  pt: pão, padaria, farinha, padeiro, pastelaria, pães
  ro: pâine, brutărie, făină, patiserie, covrigi
  sk: chlieb, pečivo, pekáreň, múka, pekár, rožok, pekárstvo
  sl: kruh, pekarna, moka, pek, pecivo
  sv: bröd, bageri, mjöl, bagare, limpa, bageriprodukter
  see: food, cereals

recipe:
  bg: рецепти за готвене, кулинарни рецепти, ?рецепта, готвене, готварски рецепти, рецепти за ядене
  cs: kuchařské recepty, vaření, ?recept, vařit, kuchařka, recepty na vaření, kuchařek
  da: madopskrift, opskrifter, madlavning, kogebog, lave mad
  de: Kochrezept, Kochen, ?Rezept
  el: συνταγές μαγειρικής, μαγειρική, μαγείρεμα
  en: recipe, recipes, cooking, cookbook
  es: receta de cocina, cocinar, ?receta, recetas, platos típicos
  et: toiduretsept, toiduvalmistamine, ?retsept, retseptid, kokandus, toiduvalmistamise
  fi: ruokaohje, ruoanlaitto, ?resepti, keittokirja, kokata
  fr: recette de cuisine, cuisiner, recette, plat cuisiné
  ga: oidis, oidis chócaireachta, cócaireacht, oideas, cócaire
  hr: recepti za kuhanje, kuhanje, kulinarstvo, ?recept, kuhati, kuharica, recepti za jela
  hu: ételrecept, főzés, ?recept, receptek, szakácskönyv, főzni, sütni
  it: ricette di cucina, cucinare, ?ricetta, ricette, piatti tipici
  lt: maisto receptai, maisto gaminimas, ?receptas, valgių receptai, kulinarija, kepimas
  lv: ēdienu receptes, ēst gatavošana, ?recepte, kulinārija, ēdienu recepšu, ?recepšu
  mt: riċetti tat-tisjir, tisjir, ?riċetta, riċetta tal-ikel, kok
  nl: kookrecept, koken, ?recept, recepten koken, kookboek
  pl: przepisy kulinarne, gotowanie, gotować, kuchnia polska
  pt: receitas culinárias, culinária, ?receita, receitas de cozinha, cozinhar, ?receitas
  ro: rețete culinare, gătit, ?rețetă, rețete, rețete de mâncare, ?bucătărie, gătesc
  sk: recepty na varenie, varenie, ?recept, variť, recepty na jedlo
  sl: kuharski recepti, kuhanje, ?recept, kuhati, kuharica, recepti za jedi
  sv: matrecept, matlagning, ?recept, laga mat, kokbok, kokböcker
  see: food, nutrition

vegetarian food:
  bg: вегетарианска храна, веган, вегетарианец, вегетариански, вегански, веганство, вегетарианци
  cs: vegetariánství, veganství, vegan, vegetarián, veganský, bezmasé jídlo, bezmasých jídel
  da: vegetarisk mad, vegansk, plantebaseret, vegetar, veganer, vegetarisk, vegansk mad
  de: vegetarisch, vegan, pflanzliche Ernährung, Vegetarier
  el: χορτοφαγία, βίγκαν, βίγκαν φαγητό, vegan, χορτοφάγος
  en: vegetarian food, vegan, plant-based, vegetarian, veggie, meat-free
  es: vegetariano, vegano, dieta vegetal
  et: taimetoit, vegan, taimetoitlane, veganlus, vegantoit, taimetoidu, taimetoitu
  fi: kasvisruoka, vegaaninen, kasviproteiini, vegaani, kasvissyöjä, kasvis, vegaaniruoka
  fr: végétarien, vegan, alimentation végétale, végétalien
  ga: bia feoilséantach, veigeánach, feoilséantóir, feoilséantóirí, feoilséantóra
  hr: vegetarijanska prehrana, veganska prehrana, vegetarijanac, vegan, veganstvo, vegetarijanca
  hu: vegetáriánus, vegán, húsmentes, növényi étrend, vegán étel
  it: vegetariano, vegano, vegetariani, vegana, dieta vegetale
  lt: vegetariškas maistas, veganiškas maistas, vegetaras, veganas, veganiška
  lv: veģetārs uzturs, vegānisms, vegāns, veģetārietis, vegāniski ēdieni
  mt: ikel veġetarjan, vegan, veġetarjan
  nl: vegetarisch, veganistisch, plantaardig, vegan, veganist, vegetariër, vleesvervangers
  pl: dieta wegetariańska, wegańskie, wegetariański, wegetarianizm, weganizm, wegetariańskiego, jarskie
  pt: vegetariano, vegan
  ro: vegetarian, vegan, mâncare de post
  sk: vegetariánska strava, vegánska strava, vegetarián, vegán, bezmäsité jedlo, bezmäsitých jediel
  sl: vegetarijanska prehrana, vegansko, vegetarijanec, vegan, veganstvo, brezmesno, vegetarijanca
  sv: vegetarisk mat, vegansk, växtbaserad mat, vegan, vegetarisk, vegetarian, veganmat
  see: food, nutrition

protected designation of origin:
  bg: защитено наименование за произход, географски указания, традиционен продукт
  cs: chráněné označení původu, regionální potraviny, regionální produkt, CHOP
  da: beskyttet oprindelsesbetegnelse, lokale fødevarer, regionale fødevarer
  de: geschützte Ursprungsbezeichnung, regionale Lebensmittel, geographische Angabe
  el: προστατευόμενη ονομασία προέλευσης, ΠΟΠ, ΠΓΕ, γεωγραφική ένδειξη
  en: protected designation of origin, PDO, geographical indication, regional food, PGI, local speciality
  es: denominación de origen, DOP, indicación geográfica protegida, IGP, denominaciones de origen, productos típicos
  et: kaitstud päritolunimetus, geograafiline tähis
  fi: suojattu alkuperänimitys, nimisuoja, lähiruoka, lähiruoan
  fr: appellation d'origine protégée, AOP, indication géographique, produits régionaux, AOC, IGP, produits du terroir
  ga: ainmníocht tionscnaimh faoi chosaint
  hr: zaštićena oznaka izvornosti, ZOI, autohtoni proizvodi, izvorni proizvod
  hu: oltalom alatt álló eredetmegjelölés, hungarikum, földrajzi árujelző, hungarikumok
  it: denominazione di origine protetta, DOP, IGP, prodotti tipici, ?DOC, DOCG, denominazione di origine
  lt: saugoma kilmės vietos nuoroda, geografinė nuoroda, tautinis paveldas
  lv: aizsargāts cilmes vietas nosaukums, ģeogrāfiskās izcelsmes norāde
  mt: denominazzjoni protetta ta' oriġini, DPO
  nl: beschermde oorsprongsbenaming, streekproducten, geografische aanduiding
  pl: chroniona nazwa pochodzenia, produkt regionalny, oznaczenie geograficzne, produkt tradycyjny
  pt: denominação de origem protegida, DOP, indicação geográfica, produtos regionais, IGP, denominação de origem, produtos tradicionais
  ro: denumire de origine protejată, DOP, indicație geografică, produse tradiționale, IGP, DOC, produs tradițional
  sk: chránené označenie pôvodu, regionálne potraviny, tradičný produkt
  sl: zaščitena označba porekla, geografska označba, shema kakovosti
  sv: skyddad ursprungsbeteckning, närproducerad mat, geografisk beteckning
  see: food, wine, trademark

fishery:
  bg: риболов, рибарство, рибни ресурси, рибар, рибарски
  cs: rybolov, rybářství, rybář, rybaření
  da: fiskeri, fiskerierhverv, erhvervsfiskeri, fisker, fiske
  de: Fischerei, Fischfang, Berufsfischerei
  el: αλιεία, αλιευτικός στόλος, αλιεύματα, αλιέας
  en: fishery, fisheries, fishing industry, fish catch, fisherman, fishermen, trawler
  es: pesca, sector pesquero, capturas pesqueras, ?pescador, pesquero, pesquería, cofradía de pescadores
  et: kalandus, kalapüük, kalamees, kalur, kalamehe
  fi: kalatalous, kalastus, kalansaalis, kalastaja, kalastaa, ammattikalastus, kalatalouden
  fr: pêche maritime, pêcherie, pêche professionnelle, pêche, pêcheur, halieutique
  ga: iascach, iascaigh, iascaire, iascairí
  hr: ribarstvo, ribolov, ulov ribe, ribar, ribarski
  hu: halászat, halászni, halászati
  it: pesca, settore ittico, pesca marittima, pescatori, ittico
  lt: žuvininkystė, žvejyba, žvejys
  lv: zvejniecība, zveja, nozveja, zvejnieks
  mt: sajd, industrija tas-sajd, sajjied
  nl: visserij, visvangst, visser, vissersboot
  pl: rybołówstwo, połowy ryb, rybak, rybacy, połów, połowu
  pt: pescas, setor das pescas, pesca, pescador, setor pesqueiro
  ro: pescuit, pescuit comercial, pescar
  sk: rybolov, rybár, rybolovu
  sl: ribištvo, ribolov, ribič
  sv: fiske, fiskerinäring, fångst av fisk, yrkesfiske
  see: fish, aquaculture, marine environment

fish:
  bg: риба, морски дарове, видове риби, шаран, сьомга
  cs: ryby, mořské plody, kapr, losos
  da: fisk, skaldyr, fiskearter, sild, rejer, torsk, ørred
  de: Fisch, Fische, Meeresfrüchte, Fischarten
  el: ψάρι, ψάρια, θαλασσινά, ιχθυαποθέματα, ιχθύες, οστρακοειδή
  en: fish, seafood, fish stocks, shellfish, salmon, tuna, fishmonger
  es: pescado, peces, mariscos, pescadería, atún, merluza
  et: kala, kalad, mereannid, kalavarud, kalapood, räim, lõhe
  fi: kala, kalakannat, äyriäiset, lohi, silakka, hauki, muikku
  fr: poisson, poissons, fruits de mer, stocks halieutiques, crustacés, saumon, thon
  ga: iasc, éisc, bia mara, bradán, sliogéisc, bradáin
  hr: riba, ribe, plodovi mora, školjke, ribe i školjke, srdela, losos
  hu: hal, halak, tenger gyümölcsei, ponty, lazac, harcsa
  it: pesce, pesci, frutti di mare, stock ittici, pescheria, molluschi, tonno
  lt: žuvis, žuvys, jūros gėrybės, lašiša
  lv: zivis, jūras veltes, zivju krājumi, lasis, zivju, jūras velšu
  mt: ħut, frott tal-baħar, pixxispad, lampuki, pixkerija
  nl: ?vis, vissen, schaaldieren, visbestand, zalm, haring, garnalen
  pl: ryby, ryba, owoce morza, rybny, łosoś, śledź
  pt: peixe, peixes, marisco, bacalhau, sardinha
  ro: pește, pești, fructe de mare, ?crap, păstrăv, somon
  sk: ryby, morské plody, kapor, losos
  sl: ribe, riba, morski sadeži, staleži rib, losos, krap
  sv: fisk, skaldjur, fiskbestånd, lax, sill, räkor, torsk
  see: fishery, food, wildlife

aquaculture:
  bg: аквакултура, рибовъдство, рибарник, развъждане на риба, рибарници
  cs: akvakultura, chov ryb, rybníkářství
  da: akvakultur, dambrug, fiskeopdræt, muslingeopdræt, havbrug
  de: Aquakultur, Fischzucht, Teichwirtschaft
  el: υδατοκαλλιέργεια, ιχθυοκαλλιέργεια, ιχθυοτροφείο
  en: aquaculture, fish farming, oyster farming, mussels
  es: acuicultura, piscifactoría, piscicultura, mejillones, acuícola
  et: vesiviljelus, kalakasvatus, kalakasvandus
  fi: vesiviljely, kalankasvatus, kalankasvatuksen
  fr: aquaculture, pisciculture, conchyliculture, piscicole, huîtres, ostréiculture, ferme aquacole
  ga: dobharshaothrú, feirmeoireacht éisc, bradán feirme, dobharshaothraithe
  hr: akvakultura, uzgoj ribe, marikultura, ribnjak, ribogojilište, ribnjaci
  hu: akvakultúra, haltenyésztés, halastó, akvakultúrai
  it: acquacoltura, piscicoltura, itticoltura, allevamento ittico, mitilicoltura
  lt: akvakultūra, žuvų auginimas
  lv: akvakultūra, zivju audzēšana
  mt: akkwakultura
  nl: aquacultuur, viskweek, viskwekerij, oesterkweek, mosselen
  pl: akwakultura, hodowla ryb, hodowla karpia, staw hodowlany, stawy rybne
  pt: aquicultura, piscicultura, aquacultura, viveiros de peixe, mexilhão
  ro: acvacultură, piscicultură, fermă piscicolă, piscicol
  sk: akvakultúra, chov rýb, rybníky na chov
  sl: akvakultura, ribogojstvo, gojenje rib, ribogojnica
  sv: vattenbruk, fiskodling, musselodling, odlad lax
  see: fishery, fish

forest:
  bg: гора, гори, горски
  cs: les, lesy, lesní
  da: skov, skove, skovområde, skovareal, urørt skov
  de: Wald, Wälder, Forst, bewaldet
  el: δάσος, δάση, δασικός
  en: forest, woodland, forests
  es: bosque, bosques, masa forestal, ?monte, forestal, arboleda, montes públicos
  et: mets, metsad, metsamaa, metsaomanik
  fi: metsä, metsät, metsäala, metsänomistaja, metsäalue
  fr: forêt, forêts, bois et forêts, forestier, forestière, bois communal
  ga: foraois, coillte, coill, foraoisí, coillearnach, coille
  hr: šuma, šume, šumski
  hu: erdő, erdők, erdőterület, erdős, erdőterületek
  it: bosco, foresta, boschi, forestale, bosco ceduo
  lt: miškas, miškai
  lv: mežs, mežu zemes
  mt: foresta, foresti, bosk, masġar
  nl: bos, bossen, woud, bosgebied, bebost
  pl: las, lasy, leśny
  pt: floresta, florestas, bosque, florestal, ?mata, povoamento florestal
  ro: pădure, păduri, forestier, silvic, codru, fond forestier
  sk: les, lesy, lesný
  sl: gozd, gozdovi, gozdni
  sv: skog, skogar, skogsmark, skogsområde, skogsägare
  see: forestry, tree, nature

forestry:
  bg: горско стопанство, лесовъдство, дърводобив, лесничей, сеч, дървосекач
  cs: lesnictví, lesní hospodářství, těžba dřeva, lesník, Lesy ČR, kácení stromů, lesníci
  da: skovbrug, skovdrift, skovejer, skovfoged, tømmerhugst
  de: Forstwirtschaft, Holzeinschlag, Forstamt, Waldbau, Waldbesitzer
  el: δασοκομία, δασοπονία, υλοτομία, δασαρχείο, δασολόγος
  en: forestry, forest management, timber harvest, felling
  es: silvicultura, gestión forestal, aprovechamiento forestal, aprovechamiento de madera, tala de árboles, selvicultura
  et: metsandus, metsamajandus, raie, metsamees, metsaraie, raieluba, metsateatis
  fi: metsätalous, metsänhoito, hakkuut, metsäteollisuus, metsuri, metsänhoitoyhdistys, metsätalouden
  fr: sylviculture, gestion forestière, exploitation forestière, sylvicole, exploitant forestier, ONF, coupe de bois
  ga: foraoiseacht, foraoiseoir, leagan crann, foraoiseoirí, foraoiseora
  hr: šumarstvo, gospodarenje šumama, sječa šuma, šumar, Hrvatske šume, sječa stabala
  hu: erdőgazdálkodás, erdészet, fakitermelés, favágás, erdőgazdaság, fakivágás, erdészeti
  it: selvicoltura, gestione forestale, silvicoltura, taglio del bosco, boscaiolo
  lt: miškininkystė, miškų ūkis, kirtimai, miškininkas, medkirtys, miškų urėdija, VMU
  lv: mežsaimniecība, mežizstrāde, mežsaimnieks, ciršana, LVM, mežizstrāžu
  mt: forestrija, ġestjoni tal-foresti
  nl: bosbouw, bosbeheer, houtkap, boswachter, houtvester, Staatsbosbeheer
  pl: leśnictwo, gospodarka leśna, wycinka lasu, Lasy Państwowe, leśnik, nadleśnictwo, wycinka drzew
  pt: silvicultura, gestão florestal, exploração florestal, abate de árvores, corte de madeira, sapadores florestais, ICNF
  ro: silvicultură, exploatare forestieră, ocol silvic, Romsilva, tăieri de copaci, exploatare lemn
  sk: lesníctvo, lesné hospodárstvo, ťažba dreva, lesník, Lesy SR, výrub stromov, lesníci
  sl: gozdarstvo, gospodarjenje z gozdovi, sečnja, gozdar, posek dreves, Zavod za gozdove
  sv: skogsbruk, skogsvård, avverkning, skogsindustri, kalhygge, Skogsstyrelsen
  see: forest, wood, agriculture

forest inventory:
  bg: инвентаризация на горите, горски карти
  cs: inventarizace lesů, lesní hospodářský plán, lesnická mapa
  da: skovtælling, skovstatistik, skovkort
  de: Waldinventur, Forsteinrichtung, Waldzustand
  el: απογραφή δασών, δασικοί χάρτες
  en: forest inventory, forest map, tree cover
  es: inventario forestal, mapa forestal
  et: metsainventuur, metsaregister
  fi: metsävarat, valtakunnan metsien inventointi, metsävaratieto, metsävaratiedon
  fr: inventaire forestier, carte forestière
  ga: fardal foraoise
  hr: inventura šuma, karta šuma
  hu: erdőleltár, erdőállomány-adattár, erdőtérkép
  it: inventario forestale, carta forestale
  lt: miškų inventorizacija, miškų kadastras
  lv: meža inventarizācija, meža valsts reģistrs
  mt: inventarju tal-foresti
  nl: bosinventarisatie, bosinventaris, bosreferentielaag
  pl: inwentaryzacja lasów, mapa leśna, plan urządzenia lasu, drzewostan
  pt: inventário florestal, carta florestal
  ro: inventar forestier, amenajament silvic
  sk: inventarizácia lesov, program starostlivosti o les
  sl: gozdna inventura, karta gozdov
  sv: riksskogstaxering, skogsinventering, skogskarta
  see: forest, forestry

forest damage:
  bg: щети в горите, корояд
  cs: poškození lesa, kůrovec, kůrovci
  da: skovskader, barkbille, stormfald
  de: Waldschäden, Borkenkäfer, Waldsterben, Windwurf, Baumsterben, Sturmschäden
  el: ζημιές δασών, φλοιοφάγα έντομα
  en: forest damage, bark beetle, forest dieback, deforestation
  es: daños forestales, deforestación, plagas forestales
  et: metsakahjustused, kooreürask
  fi: metsätuhot, kirjanpainaja, metsäkato, metsäkadon
  fr: dépérissement forestier, scolyte, déforestation, maladie des arbres
  ga: damáiste foraoise, dífhoraoisiú, dífhoraoisithe
  hr: štete u šumama, potkornjak, krčenje šuma, potkornjaci
  hu: erdőkár, szúbogár, erdőirtás
  it: danni forestali, bostrico, deforestazione
  lt: miško pažeidimai, žievėgraužis tipografas
  lv: mežu bojājumi, mizgrauži, atmežošana
  mt: ħsara fil-foresti, deforestazzjoni
  nl: bosschade, letterzetter, ontbossing
  pl: szkody w lasach, kornik, wylesianie
  pt: danos florestais, desflorestação, pragas florestais, desmatamento, doenças florestais, nemátodo do pinheiro
  ro: pagube forestiere, defrișare, gândaci de scoarță, defrișări, tăieri ilegale, despădurire
  sk: poškodenie lesa, lykožrút, odlesňovanie
  sl: poškodovanost gozdov, lubadar, krčenje gozdov
  sv: skogsskador, granbarkborre, avskogning
  see: forest, wildfire, plant disease

mushrooms:
  bg: гъби, манатарки, печурки
  cs: houby, houbaření, hřiby, sbírání hub
  da: svampe, champignon, svampetur, kantareller
  de: Pilze, Pilzzucht, Pilze sammeln, Schwammerl, Champignons
  el: μανιτάρια
  en: mushrooms, fungi, foraging, truffles
  es: setas, hongos, micología, champiñones, trufa, recoger setas
  et: seened, seenel käimine, seenelkäik
  fi: sienet, sienestys, sieni, kantarelli, sienestää, sienestyksen
  fr: champignons, cueillette, cèpes, truffe
  ga: muisiriúin, fungais, muisiriún, beacán, beacáin
  hr: gljive, vrganji, gljivari
  hu: gombák, gombászat, gombaszakellenőrzés, gomba, gombászni, gombavizsgálat, gombászati
  it: funghi, raccolta funghi, tartufi, tesserino funghi
  lt: grybai, grybavimas
  lv: sēnes, sēņošana, gailenes
  mt: faqqiegħ
  nl: paddenstoelen, zwammen, champignons
  pl: grzyby, grzybobranie, pieczarki
  pt: cogumelos, fungos, trufas
  ro: ciuperci, hribi, trufe
  sk: huby, hubárčenie, hríby, hubár
  sl: gobe, gobarjenje, jurčki, lisičke
  sv: svampar, matsvamp, svampplockning, kantareller
  see: forest, food

rural development:
  bg: развитие на селските райони, ПРСР, селски, развитие на селото
  cs: rozvoj venkova, venkov, venkovský
  da: landdistriktsudvikling, landdistrikter, udkantsdanmark, på landet
  de: ländliche Entwicklung, ländlicher Raum, Dorfentwicklung, Landleben, ländliche Gebiete
  el: αγροτική ανάπτυξη, ύπαιθρος, LEADER, αγροτικές περιοχές
  en: rural development, rural area, countryside, rural, LEADER programme
  es: desarrollo rural, zonas rurales, medio rural, rural, LEADER, grupo de acción local
  et: maaelu arendamine, maapiirkonnad, maaelu, maapiirkond, LEADER
  fi: maaseudun kehittäminen, maaseutu, haja-asutusalue, maaseudun
  fr: développement rural, zones rurales, ruralité, rural, monde rural, LEADER
  ga: forbairt tuaithe, LEADER, ceantar tuaithe, saol na tuaithe
  hr: ruralni razvoj, ruralna područja, selo i razvoj
  hu: vidékfejlesztés, vidéki térségek, ?vidék, vidéki élet
  it: sviluppo rurale, aree rurali, PSR, rurale, GAL, sviluppo delle campagne
  lt: kaimo plėtra, kaimo vietovės, LEADER, VVG
  lv: lauku attīstība, lauku apvidi, LEADER
  mt: żvilupp rurali, żoni rurali, LEADER, kampanja
  nl: plattelandsontwikkeling, platteland, landelijk gebied
  pl: rozwój obszarów wiejskich, PROW, obszary wiejskie, odnowa wsi
  pt: desenvolvimento rural, zonas rurais, PDR, rural, PEPAC, mundo rural, meio rural
  ro: dezvoltare rurală, zone rurale, PNDR, rural, GAL, LEADER, mediul rural
  sk: rozvoj vidieka, vidiek, vidiecky
  sl: razvoj podeželja, podeželje, podeželski
  sv: landsbygdsutveckling, landsbygd, glesbygd
  see: agriculture, agricultural subsidies

agricultural census:
  bg: преброяване на земеделските стопанства, аграрна статистика
  cs: zemědělské sčítání, agrocenzus, zemědělská statistika
  da: landbrugstælling, landbrugsstatistik
  de: Agrarstrukturerhebung, Landwirtschaftszählung, Agrarstatistik
  el: απογραφή γεωργίας, γεωργικές στατιστικές, απογραφή γεωργίας-κτηνοτροφίας
  en: agricultural census, farm structure survey, agricultural statistics
  es: censo agrario, estadísticas agrarias
  et: põllumajandusloendus, põllumajandusstatistika
  fi: maatalouslaskenta, maataloustilastot
  fr: recensement agricole, statistique agricole, Agreste
  ga: daonáireamh talmhaíochta
  hr: popis poljoprivrede, poljoprivredna statistika
  hu: agrárcenzus, mezőgazdasági összeírás, agrárstatisztika, agrárstatisztikai
  it: censimento dell'agricoltura, statistiche agricole
  lt: žemės ūkio surašymas, žemės ūkio statistika
  lv: lauksaimniecības skaitīšana, lauksaimniecības statistika
  mt: ċensiment tal-agrikoltura
  nl: landbouwtelling, landbouwstatistiek
  pl: powszechny spis rolny, statystyka rolnictwa, spis rolny
  pt: recenseamento agrícola, estatísticas agrícolas
  ro: recensământ general agricol, statistică agricolă
  sk: štrukturálny cenzus fariem, poľnohospodárska štatistika
  sl: popis kmetijstva, kmetijska statistika
  sv: jordbruksstatistik, lantbruksräkning, strukturundersökning jordbruk
  see: agriculture, farm

agricultural cooperative:
  bg: земеделска кооперация, кооперация
  cs: zemědělské družstvo, odbytové družstvo, JZD, družstvo, zemědělských družstev, odbytových družstev, družstev
  da: landbrugskooperativ, andelsselskab
  de: Agrargenossenschaft, Landwirtschaftsgenossenschaft, Erzeugergemeinschaft, ?Raiffeisen
  el: αγροτικός συνεταιρισμός, συνεταιρισμός
  en: agricultural cooperative, producer organisation, farmers' cooperative, farm cooperative
  es: cooperativa agraria, cooperativa agrícola, organización de productores, ?SAT
  et: põllumajandusühistu, ühistu
  fi: maatalousosuuskunta, tuottajaorganisaatio
  fr: coopérative agricole, organisation de producteurs, CUMA
  ga: comharchumann talmhaíochta, comharchumann, comharchumainn
  hr: poljoprivredna zadruga, proizvođačka organizacija, zadruga
  hu: mezőgazdasági szövetkezet, termelői szervezet, termelőszövetkezet
  it: cooperativa agricola, organizzazione di produttori, consorzio agrario
  lt: žemės ūkio kooperatyvas, kooperatyvas
  lv: lauksaimniecības kooperatīvs, kooperatīvs
  mt: koperattiva agrikola, koperattiva
  nl: landbouwcoöperatie, producentenorganisatie
  pl: spółdzielnia rolnicza, grupa producentów rolnych, spółdzielnia mleczarska
  pt: cooperativa agrícola, organização de produtores, adega cooperativa
  ro: cooperativă agricolă, grup de producători, asociație agricolă
  sk: poľnohospodárske družstvo, roľnícke družstvo, družstvo, JRD
  sl: kmetijska zadruga, zadruga
  sv: lantbrukskooperativ, producentorganisation
  see: farm, agriculture

agricultural research:
  bg: аграрни изследвания, агрономия
  cs: zemědělský výzkum, agronomie
  da: landbrugsforskning, agronomi
  de: Agrarforschung, Agrarwissenschaft, Feldversuche
  el: γεωπονία, γεωργική έρευνα, ΕΛΓΟ-ΔΗΜΗΤΡΑ
  en: agricultural research, agronomy, field trials
  es: investigación agraria, agronomía, ensayos de campo, INIA, ingeniero agrónomo, investigación agrícola
  et: põllumajandusteadus, agronoomia, põldkatsed
  fi: maataloustutkimus, agronomia, maataloustutkimuksen
  fr: recherche agronomique, agronomie, INRAE
  ga: taighde talmhaíochta, agranamaíocht, agranamaíochta
  hr: agronomija, poljoprivredna istraživanja
  hu: agrárkutatás, agronómia, agrártudomány, agronómiai
  it: ricerca agraria, agronomia, ?CREA, ricerca agricola
  lt: agronomija, žemės ūkio moksliniai tyrimai
  lv: agronomija, lauksaimniecības zinātne
  mt: riċerka agrikola, agronomija
  nl: landbouwonderzoek, agronomie, veldproeven
  pl: badania rolnicze, agronomia, doświadczalnictwo rolnicze
  pt: investigação agrária, agronomia, INIAV, pesquisa agrícola
  ro: cercetare agricolă, agronomie, cercetări agricole
  sk: poľnohospodársky výskum, agronómia, agronómií
  sl: agronomija, kmetijske raziskave
  sv: lantbruksforskning, agronomi, fältförsök
  see: agriculture, research

agricultural advice:
  bg: земеделски съвети, съвети за фермери
  cs: zemědělské poradenství, agrární komora
  da: landbrugsrådgivning, planteavlskonsulent
  de: Landwirtschaftsberatung, Landwirtschaftskammer, Agrarberatung, Bauernverband
  el: γεωργικές συμβουλές, αγροτικός σύμβουλος, γεωπονικές συμβουλές
  en: agricultural advice, farm advisory service, farm advisor, farming advice
  es: asesoramiento agrario, cámara agraria, ?OCA
  et: põllumajandusnõustamine, konsulent, põllumajandusnõustaja, põllumajandusnõustamise, konsulendi
  fi: maatalousneuvonta
  fr: conseil agricole, chambre d'agriculture, conseil aux agriculteurs
  ga: comhairle talmhaíochta
  hr: savjetodavna služba u poljoprivredi
  hu: agrárkamara, mezőgazdasági szaktanácsadás, falugazdász, agrárkamarák
  it: consulenza agricola, assistenza tecnica agricola, CAA
  lt: žemės ūkio konsultavimas, konsultavimas ūkininkams, ūkininkų konsultavimas
  lv: lauksaimniecības konsultācijas, LLKC
  mt: pariri agrikoli, servizz ta' konsulenza għall-irziezet
  nl: landbouwadvies, landbouwvoorlichting
  pl: doradztwo rolnicze, ośrodek doradztwa rolniczego, izba rolnicza, doradca rolniczy
  pt: aconselhamento agrícola, consultor agrícola, aconselhamento a agricultores
  ro: consultanță agricolă, cameră agricolă, inginer agronom
  sk: poľnohospodárske poradenstvo
  sl: kmetijsko svetovanje, kmetijska svetovalna služba
  sv: lantbruksrådgivning, växtodlingsråd
  see: farm, agriculture

land consolidation:
  bg: комасация, аренда, наем на земя, рента за земя
  cs: pozemkové úpravy, pacht, pronájem půdy
  da: jordfordeling, forpagtning, jordforpagtning, forpagte
  de: Flurbereinigung, Flurneuordnung, Pachtpreise, ?Pacht, Pachtland, verpachten
  el: αναδασμός
  en: land consolidation, land lease, farmland prices
  es: concentración parcelaria, arrendamiento rústico
  et: maakorraldus, põllumaa rent
  fi: tilusjärjestely, pellon vuokra, maanvuokra, vuokrapelto, vuokrapellon
  fr: remembrement, aménagement foncier agricole, SAFER, aménagement foncier
  ga: comhdhlúthú talún
  hr: komasacija, zakup poljoprivrednog zemljišta, zakup zemljišta, najam zemljišta
  hu: birtokrendezés, földbérlet, birtokösszevonás, földhaszonbérlet, haszonbérlet, földbérleti díj, földbérletek
  it: ricomposizione fondiaria, affitto terreni agricoli
  lt: žemės konsolidacija, žemės nuoma
  lv: zemes konsolidācija, lauksaimniecības zemes noma
  mt: konsolidazzjoni tal-art
  nl: ruilverkaveling, landinrichting, pacht, pachtgrond
  pl: scalanie gruntów, dzierżawa gruntów rolnych, ?dzierżawa, dzierżawa ziemi
  pt: emparcelamento, arrendamento rural, bolsa de terras
  ro: comasarea terenurilor, arendă
  sk: pozemkové úpravy, komasácia, nájom pôdy, prenájom pôdy
  sl: komasacija, zakup kmetijskih zemljišč, najem kmetijske zemlje
  sv: jordbruksarrende, omarrondering, arrende, arrendera
  see: agricultural land, land registry

plant phenology:
  bg: фенология, фенологични наблюдения
  cs: fenologie, nástup fenofází
  da: fænologi, vækststadier
  de: Phänologie, Blühbeginn, Wachstumsphasen
  el: φαινολογία, φαινολογικά στάδια
  en: plant phenology, growing season, growth stage
  es: fenología, estados fenológicos, floración
  et: fenoloogia, vegetatsiooniperiood
  fi: fenologia, kasvukausi, kasvukauden
  fr: phénologie, stades de croissance, floraison, débourrement
  ga: feineolaíocht, séasúr fáis, feineolaíochta
  hr: fenologija, vegetacijsko razdoblje
  hu: fenológia, vegetációs időszak, fenológiai
  it: fenologia, fasi fenologiche, fioritura delle piante
  lt: fenologija, vegetacijos laikotarpis
  lv: fenoloģija, veģetācijas periods
  mt: fenoloġija
  nl: fenologie, groeiseizoen
  pl: fenologia, okres wegetacyjny
  pt: fenologia, estados fenológicos
  ro: fenologie, perioadă de vegetație
  sk: fenológia, vegetačné obdobie
  sl: fenologija, rastna doba
  sv: fenologi, växtsäsong
  see: plant, crop, climate

agroforestry:
  bg: агролесовъдство, въглеродно земеделие
  cs: agrolesnictví, regenerativní zemědělství, uhlíkové zemědělství
  da: skovlandbrug, regenerativt landbrug, kulstoflagring i jord
  de: Agroforst, regenerative Landwirtschaft, Humusaufbau, Carbon Farming, Agroforstwirtschaft, Agrarökologie
  el: αγροδασοπονία, αναγεννητική γεωργία
  en: agroforestry, regenerative agriculture, carbon farming, hedgerow, permaculture, agroecology, hedges
  es: agroforestería, agricultura regenerativa, agricultura de carbono, agroecología, permacultura
  et: agrometsandus, taastav põllumajandus, süsinikupõllundus
  fi: peltometsäviljely, uudistava viljely, hiiliviljely
  fr: agroforesterie, agroécologie, agriculture régénératrice, haies, agro-écologie, permaculture
  ga: agrafhoraoiseacht, feirmeoireacht athghiniúnach
  hr: agrošumarstvo, regenerativna poljoprivreda
  hu: agrárerdészet, regeneratív mezőgazdaság, agrárerdészeti
  it: agroforestazione, agricoltura rigenerativa, agroecologia, permacultura, siepi
  lt: agromiškininkystė, regeneracinis ūkininkavimas
  lv: agromežsaimniecība, reģeneratīvā lauksaimniecība
  mt: agroforestrija, biedja riġenerattiva
  nl: agroforestry, boslandbouw, regeneratieve landbouw, koolstoflandbouw
  pl: agroleśnictwo, rolnictwo regeneratywne, rolnictwo węglowe
  pt: agroflorestal, agricultura regenerativa, agroecologia, permacultura, ?sebes
  ro: agrosilvicultură, agricultură regenerativă
  sk: agrolesníctvo, regeneratívne poľnohospodárstvo
  sl: kmetijsko-gozdarski sistemi, regenerativno kmetijstvo
  sv: agroforestry, skogsjordbruk, regenerativt jordbruk
  see: agriculture, soil, organic farming

vertical farming:
  bg: вертикално земеделие, хидропоника, градско земеделие
  cs: vertikální farma, hydroponie, městské zemědělství
  da: vertikalt landbrug, hydroponi, bylandbrug
  de: Vertical Farming, Hydroponik, Aquaponik, urbane Landwirtschaft, Hydrokultur
  el: κάθετη γεωργία, υδροπονία, αστική γεωργία, υδροπονική καλλιέργεια
  en: vertical farming, hydroponics, urban farming, indoor farming, aquaponics
  es: agricultura vertical, hidroponía, agricultura urbana, hidropónico, cultivo hidropónico, acuaponía
  et: vertikaalpõllundus, hüdropoonika, linnaaiandus
  fi: kerrosviljely, vesiviljelmä, kaupunkiviljely
  fr: agriculture urbaine, hydroponie, ferme verticale, aquaponie, potager urbain, culture hors-sol
  ga: feirmeoireacht ingearach, hidreapónaic
  hr: vertikalna poljoprivreda, hidroponija, urbana poljoprivreda
  hu: vertikális gazdálkodás, hidropónia, városi gazdálkodás, hidropóniák
  it: agricoltura verticale, idroponica, agricoltura urbana, orti urbani, acquaponica
  lt: vertikalus ūkininkavimas, hidroponika
  lv: vertikālā lauksaimniecība, hidroponika
  mt: biedja vertikali, idroponika
  nl: verticale landbouw, hydrocultuur, stadslandbouw, vertical farming, hydroponics
  pl: rolnictwo wertykalne, hydroponika, rolnictwo miejskie, uprawa hydroponiczna
  pt: agricultura vertical, hidroponia, agricultura urbana, aquaponia, agricultura hidropónica
  ro: agricultură verticală, hidroponie, agricultură urbană, grădini urbane
  sk: vertikálne poľnohospodárstvo, hydropónia
  sl: vertikalno kmetijstvo, hidroponika, urbano kmetijstvo
  sv: vertikal odling, hydroponik, stadsodling
  see: greenhouse, vegetables

nuts:
  bg: ядки, орехи, бадеми, лешници
  cs: ořechy, mandle, vlašské ořechy
  da: nødder, mandler, hasselnødder, valnødder
  de: Nüsse, Mandeln, Haselnüsse, Walnüsse
  el: ξηροί καρποί, καρύδια, αμύγδαλα, φιστίκια
  en: nuts, almonds, walnuts, hazelnuts, peanuts, chestnuts
  es: frutos secos, almendras, nueces, nuez, avellanas, pistachos, cacahuetes
  et: pähklid, mandlid, pähkel
  fi: pähkinät, mantelit, pähkinä, saksanpähkinä
  fr: fruits à coque, noix, amandes, noisettes, pistaches, cacahuètes
  ga: cnónna, almóinní, cnó
  hr: orašasti plodovi, orasi, bademi, orah, lješnjaci
  hu: diófélék, dió, mandula, mogyoró
  it: frutta a guscio, noci, mandorle, nocciole, pistacchi, castagne
  lt: riešutai, migdolai
  lv: rieksti, mandeles
  mt: ġewż, lewż
  nl: walnoten, hazelnoten, amandelen, ?noten
  pl: orzechy, migdały, orzechy włoskie
  pt: frutos de casca rija, nozes, amêndoas, frutos secos, avelãs, castanhas
  ro: nuci, migdale, alune, fistic, arahide
  sk: orechy, mandle, vlašské orechy
  sl: oreščki, orehi, mandlji, lešniki
  sv: nötter, mandlar, hasselnötter, valnötter
  see: fruit, food

spices and herbs:
  bg: подправки, лечебни растения, черен пипер
  cs: koření, bylinky, léčivé rostliny, bylina, pepř
  da: krydderier, krydderurter, salt, peber
  de: Gewürze, Kräuter, Salz, Pfeffer
  el: μπαχαρικά, αρωματικά φυτά, βότανα μαγειρικής, ρίγανη, αλάτι, πιπέρι, βασιλικός
  en: spices, herbs, aromatic plants, pepper, basil
  es: especias, hierbas aromáticas, plantas aromáticas, azafrán, pimienta, pimentón, albahaca
  et: vürtsid, maitsetaimed, maitseained, vürts
  fi: mausteet, yrtit, suola, pippuri
  fr: épices, herbes aromatiques, plantes aromatiques, poivre, aromates, basilic
  ga: spíosraí, luibheanna, spíosra, salann, salainn
  hr: začini, začinsko bilje, aromatično bilje, papar, bilje
  hu: fűszerek, fűszernövény, só, bors
  it: spezie, erbe aromatiche, basilico, pepe, piante aromatiche, zafferano
  lt: prieskoniai, prieskoniniai augalai, druska
  lv: garšvielas, garšaugi
  mt: ħwawar, ħxejjex aromatiċi, melħ
  nl: specerijen, kruiden, peper, zout, tuinkruiden
  pl: przyprawy, zioła, ?pieprz
  pt: especiarias, ervas aromáticas, pimenta, canela, temperos, manjericão
  ro: condimente, plante aromatice, piper, busuioc, mirodenii
  sk: koreniny, bylinky, bylina, korenie
  sl: začimbe, zelišča, poper
  sv: kryddor, örter, salt, peppar
  see: food, plant

fibre crops:
  bg: коноп за влакно, лен, памук
  cs: len, technické konopí, bavlna, konopí seté, lněný
  da: hør, industrihamp, hamp, bomuld
  de: Faserpflanzen, Flachs, Nutzhanf, Baumwolle, Hanf
  el: βαμβάκι, βιομηχανική κάνναβη, λινάρι
  en: hemp, flax, cotton, fibre crops, wool, linen
  es: algodón, cáñamo, ?lino, cáñamo industrial
  et: lina, kiukanep, puuvill
  fi: pellava, kuituhamppu, puuvilla, hamppu
  fr: chanvre, lin textile, coton, lin, laine
  ga: cnáib, líon planda, cadás
  hr: industrijska konoplja, pamuk, predivo bilje
  hu: rostnövény, ipari kender, len, gyapot, kender
  it: canapa industriale, lino, cotone, canapa
  lt: linai, pluoštinės kanapės, medvilnė
  lv: lini, rūpnieciskās kaņepes, kokvilna
  mt: qanneb industrijali, kittien, qoton
  nl: vezelhennep, vlas, katoen, hennep
  pl: len, konopie włókniste, bawełna, konopie, lnu, bawełen
  pt: cânhamo, linho, algodão, ?lã, fibras naturais
  ro: cânepă industrială, in textil, bumbac, cânepă
  sk: ľan, technické konope, bavlna, konope siate
  sl: industrijska konoplja, lan, bombaž, konoplja za vlakna
  sv: industrihampa, lin, bomull, hampa
  see: crop, textile

biomass:
  bg: биомаса, слама
  cs: biomasa, sláma
  da: biomasse, halm
  de: Biomasse, Stroh, nachwachsende Rohstoffe
  el: βιομάζα, άχυρο
  en: biomass, straw, crop residues, bioeconomy
  es: biomasa, paja, bioeconomía, pellets de biomasa, residuos agrícolas
  et: biomass, põhk, puitmass, põhu
  fi: biomassa, olki, biotalous, oljen, biotalouden
  fr: biomasse, paille, bioéconomie, résidus agricoles, biosourcé
  ga: bithmhais, tuí
  hr: biomasa, slama
  hu: biomassza, szalma
  it: biomassa, paglia, bioeconomia, biomasse, scarti agricoli
  lt: biomasė, šiaudai
  lv: biomasa, salmi
  mt: bijomassa, tiben
  nl: biomassa, stro
  pl: biomasa, słoma, drewno energetyczne
  pt: biomassa, palha, bioeconomia, resíduos agrícolas, biomassa florestal
  ro: biomasă, paie
  sk: biomasa, slama
  sl: biomasa, slama
  sv: biomassa, halm
  see: crop, bioenergy

farm income:
  bg: доходи в земеделието, СЗСИ
  cs: příjmy zemědělců, zemědělská účetní datová síť, FADN
  da: landbrugets indtjening, landbrugsregnskab
  de: Agrareinkommen, Betriebsergebnisse der Landwirtschaft, Testbetriebsnetz
  el: γεωργικό εισόδημα, ΔΙΓΕΛΠ, αγροτικό εισόδημα
  en: farm income, farm accountancy data, FADN, farm profits, farm earnings
  es: renta agraria, red contable agraria, RECAN, ingresos agrarios, renta de agricultores
  et: põllumajandusettevõtete sissetulek, FADN
  fi: maatalouden tulokehitys, kannattavuuskirjanpito, kannattavuuskirjanpidon
  fr: revenu agricole, RICA, résultats économiques des exploitations, revenu des agriculteurs
  ga: ioncam feirme
  hr: dohodak u poljoprivredi, FADN
  hu: mezőgazdasági jövedelem, tesztüzemi rendszer, FADN
  it: reddito agricolo, RICA, reddito degli agricoltori
  lt: ūkių pajamos, ŪADT
  lv: lauku saimniecību ienākumi, SUDAT
  mt: dħul tal-farms, dħul agrikolu
  nl: landbouwinkomen, inkomen landbouwbedrijven
  pl: dochody rolników, dochód rolniczy, FADN
  pt: rendimento agrícola, RICA, rendimento dos agricultores, renda agrícola
  ro: venit agricol, venituri din agricultură, RICA
  sk: príjmy v poľnohospodárstve, FADN
  sl: dohodek v kmetijstvu, FADN
  sv: jordbrukets lönsamhet, jordbruksföretagarnas inkomst
  see: farm, agricultural subsidies

agricultural insurance:
  bg: застраховане на реколтата
  cs: pojištění úrody, zemědělské pojištění
  da: afgrødeforsikring, landbrugsforsikring
  de: Ernteversicherung, Hagelversicherung, Ernteausfall
  el: ασφάλιση αγροτικής παραγωγής, ΕΛΓΑ, αγροτική ασφάλιση, αποζημιώσεις αγροτών
  en: crop insurance, agricultural insurance, crop loss
  es: seguro agrario, Agroseguro, pérdida de cosecha, seguro de cosecha
  et: saagikindlustus, põllumajanduskindlustus, põllukindlustus, saagikindlustused, põllumajanduskindlustused, põllukindlustused
  fi: satovahinkovakuutus, satovahinko, satovahinkovakuutuksen, satovahingon
  fr: assurance récolte, calamités agricoles, assurance agricole, assurance grêle
  ga: árachas barr
  hr: osiguranje usjeva, štete u poljoprivredi
  hu: agrárbiztosítás, mezőgazdasági biztosítás, agrárkár-enyhítés
  it: assicurazione agricola, assicurazione grandine, assicurazione raccolto
  lt: pasėlių draudimas
  lv: sējumu apdrošināšana
  mt: assigurazzjoni tal-uċuħ
  nl: oogstverzekering, brede weersverzekering
  pl: ubezpieczenie upraw, szkody w uprawach, ubezpieczenie rolnicze, ubezpieczenie upraw rolnych
  pt: seguro de colheitas, seguro agrícola
  ro: asigurare agricolă, asigurarea culturilor
  sk: poistenie úrody, poľnohospodárske poistenie
  sl: zavarovanje kmetijske proizvodnje, zavarovanje posevkov
  sv: skördeförsäkring, skördeskada
  see: farm, harvest

farm shop:
  bg: покупка от фермата, фермерски продукти, от производител, домашни продукти, фермерска храна
  cs: prodej ze dvora, farmářské produkty, ze dvora, farmářský obchod, bedýnky
  da: gårdbutik, stalddørssalg, lokale råvarer, vejbod
  de: Hofladen, Direktvermarktung, Ab-Hof-Verkauf, Solidarische Landwirtschaft, Bauernladen, SoLaWi, Bauernmarkt
  el: πώληση από τον παραγωγό, αγροτικά προϊόντα, τοπικά προϊόντα, παραδοσιακά προϊόντα
  en: farm shop, direct sales, local food, farm-to-table, short supply chain, buy from farmer
  es: venta directa, productos de proximidad, kilómetro cero, km 0, productos locales, mercado de agricultores, circuito corto
  et: talupood, otsemüük talust, kohalik toit, talutoit, talutoodang, talupoed, taluturud
  fi: suoramyynti, REKO, tilamyymälä, tilamyynti, lähiruokatori, suoraan tilalta, suoramyynnin
  fr: vente à la ferme, vente directe, circuits courts, AMAP, magasin de producteurs, produits locaux, panier paysan
  ga: siopa feirme, bia áitiúil, táirgí áitiúla, bia feirme
  hr: izravna prodaja poljoprivrednih proizvoda, domaći proizvodi, od proizvođača, domaća hrana, OPG dostava
  hu: termelői értékesítés, helyi termék, háztáji, termelői bolt, őstermelői piac, termelőtől
  it: vendita diretta, filiera corta, km zero, prodotti a km0, chilometro zero, mercato contadino, spaccio aziendale
  lt: ūkininkų produkcija, trumpoji maisto grandinė, ūkininkų turgelis, produktai iš ūkio, kaimiški produktai
  lv: lauku labumi, tiešā pirkšana, vietējie produkti, zemnieku produkti, mājražotāji, lauku produkti
  mt: bejgħ dirett mir-razzett, prodotti lokali, suq tal-bdiewa, prodotti Maltin
  nl: boerderijwinkel, boerderijverkoop, korte keten, streekwinkel, boerenmarkt, rechtstreeks van boer
  pl: sprzedaż bezpośrednia żywności, rolniczy handel detaliczny, produkty lokalne, kup od rolnika, jedzenie od rolnika
  pt: venda direta, cadeias curtas, produtos locais, mercado de produtores, cabaz de produtos, km zero
  ro: vânzare directă de la producător, lanț scurt, produse locale, produse de la țară, producători locali, piața țărănească
  sk: predaj z dvora, lokálne potraviny, farmárske výrobky, z dvora, farmársky obchod
  sl: prodaja na kmetiji, lokalna hrana, kratke verige, domači izdelki, kmetija prodaja
  sv: gårdsbutik, gårdsförsäljning, REKO-ring, bondens marknad, lokalproducerat
  see: farm, food

fishing quota:
  bg: риболовна квота, риболовен кораб
  cs: rybolovné kvóty, rybářská loď
  da: fiskekvote, fiskefartøj, kvoter for fiskeri
  de: Fangquote, Fischereiflotte, Fischkutter
  el: αλιευτική ποσόστωση, αλιευτικό σκάφος, άδεια αλιείας
  en: fishing quota, fishing vessel, total allowable catch, fishing fleet, TAC, fishing boat
  es: cuota de pesca, buque pesquero, flota pesquera, TAC, barco pesquero, cupo de pesca
  et: püügikvoot, kalalaev, püügikvoodi
  fi: kalastuskiintiö, kalastusalus, kalastusaluksen
  fr: quota de pêche, navire de pêche, flotte de pêche, bateau de pêche, chalutier
  ga: cuóta iascaireachta, soitheach iascaireachta
  hr: ribolovna kvota, ribarski brod, ribarska flota
  hu: halászati kvóta, halászhajó
  it: quota di pesca, peschereccio, flotta peschereccia
  lt: žvejybos kvota, žvejybos laivas
  lv: zvejas kvota, zvejas kuģis
  mt: kwota tas-sajd, bastiment tas-sajd
  nl: visquotum, vissersvaartuig, vissersvloot
  pl: kwota połowowa, statek rybacki, kuter rybacki, limity połowowe, ?kuter
  pt: quota de pesca, navio de pesca, frota pesqueira, barco de pesca
  ro: cotă de pescuit, navă de pescuit
  sk: rybolovná kvóta, rybárska loď
  sl: ribolovna kvota, ribiško plovilo
  sv: fiskekvot, fiskefartyg, fiskeflotta
  see: fishery, ship

crop monitoring:
  bg: мониторинг на посевите
  cs: monitoring plodin, vegetační index
  da: afgrødeovervågning, satellitbilleder af marker
  de: Satellitenüberwachung der Felder, Vegetationsindex, NDVI, Flächenmonitoring
  el: παρακολούθηση καλλιεργειών, δείκτης βλάστησης
  en: crop monitoring, vegetation index, NDVI, yield forecast
  es: seguimiento de cultivos, índice de vegetación, NDVI
  et: põllukultuuride seire, taimkatteindeks, NDVI, taimkatteindeksi
  fi: kasvustojen seuranta, kasvillisuusindeksi, satoennuste
  fr: suivi des cultures, indice de végétation, NDVI
  ga: monatóireacht barr
  hr: praćenje usjeva, vegetacijski indeks, NDVI
  hu: növénymonitoring, vegetációs index, NDVI
  it: monitoraggio delle colture, indice di vegetazione, NDVI
  lt: pasėlių stebėsena, augmenijos indeksas
  lv: sējumu monitorings, veģetācijas indekss
  mt: monitoraġġ tal-għelejjel
  nl: gewasmonitoring, vegetatie-index, NDVI
  pl: monitoring upraw, wskaźnik wegetacji, NDVI
  pt: monitorização de culturas, índice de vegetação, NDVI
  ro: monitorizarea culturilor, indice de vegetație, NDVI
  sk: monitoring plodín, vegetačný index
  sl: spremljanje posevkov, vegetacijski indeks, NDVI
  sv: grödövervakning, vegetationsindex, skördeprognos
  see: precision farming, satellite image, crop

sweets:
  bg: сладкиши, шоколад, бонбони, бисквити, сладолед
  cs: cukrovinky, čokoláda, sladkosti, bonbony, zákusky, zmrzlina
  da: slik, chokolade, konfekture, bolsjer, slikbutik
  de: Süßwaren, Schokolade, Süßigkeiten, Bonbons, ?Eis
  el: γλυκά, σοκολάτα, ζαχαρώδη, ζαχαροπλαστείο, μπισκότα, παγωτό
  en: sweets, confectionery, chocolate, candy, biscuits
  es: dulces, chocolate, confitería, caramelos, golosinas, galletas
  et: maiustused, šokolaad, kommid, koogid, jäätis, kondiiter
  fi: makeiset, suklaa, karkki, jäätelö
  fr: confiserie, chocolat, bonbons, chocolatier, gâteaux, biscuits
  ga: milseáin, seacláid, milseán, císte, cácaí, uachtar reoite
  hr: slatkiši, čokolada, bomboni, kolači, keksi, sladoled, torta
  hu: édesség, csokoládé, cukorka, csoki, fagylalt, cukorkák, fagylaltok
  it: dolciumi, cioccolato, confetteria, dolci, cioccolatini, caramelle, pasticceria
  lt: saldainiai, šokoladas, saldumynai, konditerija, tortai
  lv: saldumi, šokolāde, konditoreja, konfektes, kūkas, tortes, saldējums
  mt: ħelu, ċikkulata, ħelwa, kejkijiet, ġelat
  nl: snoep, chocolade, zoetwaren, snoepgoed, koekjes, ?ijs
  pl: słodycze, czekolada, cukierki, ciastka, ?lody
  pt: doces, chocolate, confeitaria, rebuçados, bolos, bolachas, ?gomas
  ro: dulciuri, ciocolată, bomboane, prăjituri, biscuiți, cofetărie, tort
  sk: sladkosti, čokoláda, cukrovinky, cukríky, zákusky, zmrzlina, koláč
  sl: slaščice, čokolada, sladkarije, bonboni, piškoti, torta, sladoled
  sv: godis, choklad, konfektyr, glass, lösgodis, ?kakor
  see: food, sugar

animal breeding:
  bg: развъждане, племенна книга, изкуствено осеменяване
  cs: plemenitba, plemenná kniha, inseminace, plemeniteb
  da: husdyravl, stambog, insemination, avlsdyr, opdrætter, avl
  de: Tierzucht, Herdbuch, Besamung, Zuchtwert, Züchter
  el: γενετική βελτίωση ζώων, γενεαλογικό βιβλίο, ζωοτεχνία
  en: animal breeding, herd book, artificial insemination, breeds
  es: mejora genética animal, libro genealógico, razas ganaderas, reproducción animal, inseminación artificial, criador
  et: tõuaretus, tõuraamat, seemendus, tõuraamatu
  fi: kotieläinjalostus, kantakirja, keinosiemennys, eläinjalostus, kasvattaja, kotieläinjalostuksen, keinosiemennyksen
  fr: sélection animale, livre généalogique, insémination, races animales, éleveur sélectionneur, reproduction animale, pedigree
  ga: pórú ainmhithe, leabhar tréada
  hr: uzgoj životinja, matična knjiga, umjetno osjemenjivanje
  hu: állatnemesítés, törzskönyv, mesterséges termékenyítés, tenyésztő, tenyészteni, tenyészet, tenyészeti
  it: miglioramento genetico animale, libro genealogico, razze animali, riproduzione animale, fecondazione artificiale bovini
  lt: gyvulių veislininkystė, kilmės knyga, sėklinimas
  lv: ciltsdarbs, ciltsgrāmata, mākslīgā apsēklošana
  mt: tnissil tal-annimali
  nl: fokkerij, stamboek, kunstmatige inseminatie, fokker, fokken
  pl: hodowla zarodowa, księga hodowlana, inseminacja, hodowla bydła, inseminacja krów, ksiąg hodowlanych
  pt: melhoramento animal, livro genealógico, raças autóctones, reprodução animal, ?criador, inseminação artificial
  ro: ameliorarea animalelor, registru genealogic, însămânțare artificială, rase de animale, reproducție animală
  sk: plemenárstvo, plemenná kniha, inseminácia, inseminácií
  sl: rodovniška knjiga, selekcija živali, osemenjevanje
  sv: djuravel, stambok, seminering, uppfödning, avel, stamböcker
  see: livestock, genetics

grain storage:
  bg: зърнохранилище, силоз
  cs: obilní silo, sklad obilí, sýpka, sýpek
  da: kornlager, kornsilo
  de: Getreidelager, Getreidesilo, ?Silo, Getreidespeicher, Getreidelagerung
  el: σιλό, αποθήκευση σιτηρών, αποθήκη σιτηρών
  en: grain storage, grain silo, ?silo
  es: almacenamiento de cereales, silo de grano, ?silo
  et: viljahoidla, silotorn
  fi: viljavarasto, viljasiilo
  fr: silo à grains, stockage des céréales, silo, silos
  ga: stóráil gráin, sadhlann, sadhlainne, sadhlanna
  hr: silos, skladištenje žitarica
  hu: gabonatároló, gabonasiló
  it: stoccaggio dei cereali, silo per cereali, ?silo, essiccatoio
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

seasonal farm work:
  bg: сезонни работници, бране на плодове, бране на ягоди
  cs: sezónní práce v zemědělství, brigáda na sklizeň, sběr jahod
  da: sæsonarbejde i landbruget, høstarbejde
  de: Saisonarbeit Landwirtschaft, Erntehelfer, Spargelstecher
  el: εποχικοί εργάτες γης, εργόσημο, εργάτες γης, μετακλητοί εργάτες
  en: seasonal farm work, farm labour, harvest workers, fruit picking, fruit picker
  es: temporeros, trabajo agrícola temporal, jornaleros, recogida de fruta
  et: hooajatöö põllumajanduses
  fi: maatalouden kausityö, kausityöntekijä
  fr: travail saisonnier agricole, saisonniers agricoles, main-d'œuvre agricole, vendangeur, cueilleur, emploi saisonnier agricole
  ga: obair fheirme shéasúrach
  hr: sezonski rad u poljoprivredi, sezonski radnici, berba jabuka, branje voća
  hu: mezőgazdasági idénymunka, gyümölcsszedés
  it: lavoro stagionale agricolo, braccianti agricoli, bracciante, stagionali agricoli, raccolta frutta lavoro
  lt: sezoniniai darbai žemės ūkyje, sezoniniai darbuotojai
  lv: sezonas darbi lauksaimniecībā, sezonas strādnieki
  mt: xogħol staġjonali fl-għelieqi
  nl: seizoensarbeid landbouw, seizoenarbeiders, aspergestekers, plukkers
  pl: praca sezonowa w rolnictwie, pracownicy sezonowi, zbieranie truskawek, praca przy zbiorach
  pt: trabalho agrícola sazonal, trabalhadores sazonais, apanha da fruta, trabalhadores agrícolas
  ro: zilieri, muncă sezonieră în agricultură, cules de fructe, culegători
  sk: sezónne práce v poľnohospodárstve, zber jahôd
  sl: sezonsko delo v kmetijstvu, sezonski delavci, obiranje jabolk, delo v sadovnjaku
  sv: säsongsarbete i jordbruket, säsongsarbetare
  see: farm, temporary work

agritourism:
  bg: селски туризъм, агротуризъм, къща на село, почивка на село
  cs: agroturistika, venkovská turistika, dovolená na statku, dovolená na farmě
  da: bondegårdsferie, landboturisme
  de: Urlaub auf dem Bauernhof, Agrotourismus, Ferienhof
  el: αγροτουρισμός, αγροτικός τουρισμός
  en: agritourism, farm holidays, rural tourism, farm stay
  es: agroturismo, turismo rural, turismo agrario, granja escuela
  et: maaturism, turismitalu
  fi: maaseutumatkailu, maatilamatkailu
  fr: agritourisme, gîte rural, tourisme rural, accueil à la ferme, vacances à la ferme, agrotourisme
  ga: agraturasóireacht, turasóireacht tuaithe
  hr: agroturizam, seoski turizam, odmor na selu, seosko domaćinstvo
  hu: falusi turizmus, agroturizmus
  it: agriturismo, turismo rurale, vacanza in fattoria, fattoria didattica
  lt: kaimo turizmas, kaimo turizmo sodyba, sodyba kaime, kaimo sodybos
  lv: lauku tūrisms, agrotūrisms, lauku mājas, atpūta laukos
  mt: agrituriżmu
  nl: plattelandstoerisme, kamperen bij de boer, hoevetoerisme, vakantieboerderij, boerderijcamping
  pl: agroturystyka, turystyka wiejska, wczasy pod gruszą, gospodarstwo agroturystyczne
  pt: agroturismo, turismo rural, quinta pedagógica, turismo no espaço, turismo de habitação
  ro: agroturism, turism rural, vacanță la țară, pensiune agroturistică
  sk: agroturistika, vidiecky turizmus, dovolenka na gazdovstve
  sl: turistična kmetija, turizem na kmetiji, počitnice na kmetiji
  sv: bo på lantgård, landsbygdsturism, bondgårdssemester
  see: tourism, farm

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
  bg: плевели, борба с плевелите, амброзия
  cs: plevel, hubení plevele
  da: ukrudt, ukrudtsbekæmpelse
  de: Unkraut, Unkrautbekämpfung, Ambrosia, Unkrautvernichter
  el: ζιζάνια, ζιζανιοκτονία, ζιζάνιο
  en: weed control, weeds, ragweed, invasive weeds
  es: malas hierbas, control de malezas, desbroce, ?hierbas, herbicida natural
  et: umbrohi, umbrohutõrje
  fi: rikkakasvit, rikkakasvien torjunta
  fr: mauvaises herbes, désherbage, ambroisie, désherber, adventices
  ga: fiailí, rialú fiailí, fiaile
  hr: korovi, suzbijanje korova, ambrozija
  hu: gyomnövény, gyomirtás, parlagfű
  it: erbe infestanti, diserbo, ambrosia, erbacce
  lt: piktžolės, piktžolių naikinimas
  lv: nezāles, nezāļu apkarošana, latvānis
  mt: ħaxix ħażin
  nl: onkruid, onkruidbestrijding
  pl: chwasty, zwalczanie chwastów, barszcz Sosnowskiego, odchwaszczanie
  pt: ervas daninhas, controlo de infestantes, infestantes, mondar, herbicida caseiro, limpeza de terrenos
  ro: buruieni, combaterea buruienilor, ambrozie, plivit
  sk: burina, ničenie buriny
  sl: pleveli, zatiranje plevela, ambrozija
  sv: ogräs, ogräsbekämpning, rensa ogräs
  see: pesticide, crop

farm building:
  bg: обор, селскостопанска постройка, краварник, плевня, краварници
  cs: stáj, kravín, hospodářská budova, stodola, chlév
  da: stald, staldbygning, landbrugsbygning, lade, staldbyggeri
  de: Stall, Stallbau, Scheune, Kuhstall
  el: στάβλος, αγροτικό κτίσμα, αχυρώνας, κτηνοτροφικές εγκαταστάσεις
  en: farm building, barn, cowshed, ?stable, cattle shed
  es: establo, nave agrícola, granero, ?cuadra, nave ganadera
  et: laut, farmihoone, lauda ehitus
  fi: navetta, maatilarakennus, talli, lato, karjasuoja, sikala, maatilarakennuksen
  fr: bâtiment agricole, étable, grange, hangar agricole
  ga: foirgneamh feirme, scioból, stábla, cró
  hr: staja, štala, gospodarska zgrada, svinjac, sjenik, sjenici
  hu: istálló, mezőgazdasági épület, pajta, magtár, gazdasági épület
  it: stalla, fabbricato rurale, fienile, capannone agricolo
  lt: tvartas, ūkinis pastatas, ferma
  lv: kūts, kūtis, lauku ēka
  mt: stalla, bini agrikolu
  nl: stal, schuur, landbouwgebouw, stallen, boerenschuur
  pl: obora, budynek gospodarczy, stodoła, chlew, stajnia, stajen
  pt: estábulo, construção agrícola, celeiro, armazém agrícola, curral, currais
  ro: grajd, construcție agricolă, hambar, grajduri, saivan, hală agricolă
  sk: maštaľ, hospodárska budova, stodola, chliev, stajňa
  sl: hlev, gospodarsko poslopje, skedenj, štala, kozolec, kozolca
  sv: ladugård, stall, ekonomibyggnad, lada
  see: farm, livestock

agricultural trade:
  bg: търговия със селскостопански стоки, износ на храни
  cs: agrární zahraniční obchod, vývoz potravin
  da: handel med landbrugsvarer, fødevareeksport
  de: Agrarhandel, Agrarexport, Lebensmittelexport
  el: εμπόριο αγροτικών προϊόντων, εξαγωγές τροφίμων, εξαγωγές αγροτικών προϊόντων
  en: agricultural trade, food exports, agri-food imports
  es: comercio agroalimentario, exportación agroalimentaria
  et: põllumajandustoodete kaubandus, toidueksport, toiduekspordi
  fi: elintarvikevienti, maataloustuotteiden kauppa, elintarvikeviennin
  fr: commerce agroalimentaire, exportations agricoles
  ga: trádáil agraibhia
  hr: trgovina poljoprivrednim proizvodima, izvoz hrane
  hu: agrárkereskedelem, élelmiszerexport, agrárexport, agrárkereskedelmi, élelmiszerexportok
  it: commercio agroalimentare, export agroalimentare
  lt: prekyba žemės ūkio produktais, maisto eksportas
  lv: lauksaimniecības preču tirdzniecība, pārtikas eksports
  mt: kummerċ agrikolu
  nl: agrarische handel, landbouwexport
  pl: handel rolno-spożywczy, eksport żywności
  pt: comércio agroalimentar, exportações agrícolas
  ro: comerț cu produse agricole, export agroalimentar
  sk: agropotravinársky obchod, vývoz potravín
  sl: trgovina s kmetijskimi proizvodi, izvoz hrane
  sv: livsmedelsexport, handel med jordbruksvaror
  see: foreign trade, agricultural prices

baby food:
  bg: бебешка храна, адаптирано мляко, бебешки пюрета, мляко за бебета
  cs: kojenecká výživa, dětská výživa, Sunar, příkrmy
  da: babymad, modermælkserstatning, amning, grød
  de: Babynahrung, Säuglingsnahrung, ?Stillen, Babybrei, Säuglingsmilch
  el: βρεφική τροφή, βρεφικό γάλα, παιδική διατροφή, θηλασμός
  en: baby food, infant formula, breastfeeding, baby milk, formula milk, baby bottle
  es: alimentación infantil, leche infantil, lactancia, leche de fórmula, papillas, biberón, dar el pecho
  et: imikutoit, imiku piimasegu, rinnaga toitmine, beebitoit, rinnapiim, imikutoidu, imikutoitu
  fi: lastenruoka, äidinmaidonkorvike, imetys, vauvanruoka, äidinmaito, soseet, lastenruoan
  fr: aliments pour bébé, lait infantile, allaitement, petits pots, biberon
  ga: bia leanaí, beathú cíche
  hr: hrana za dojenčad, dojenje, dječja hrana, kašice
  hu: bébiétel, tápszer, szoptatás, babatápszer, anyatej
  it: alimenti per l'infanzia, latte artificiale, allattamento, latte in polvere, omogeneizzati, biberon
  lt: kūdikių maistas, žindymas, mišinukas kūdikiams, kūdikių mišinys
  lv: zīdaiņu pārtika, bērnu pārtika, zīdīšana, zīdaiņu maisījums, piena maisījums
  mt: ikel tat-trabi, treddigħ
  nl: babyvoeding, zuigelingenvoeding, borstvoeding, flesvoeding
  pl: żywność dla niemowląt, mleko modyfikowane, karmienie piersią, mleko dla niemowląt, kaszki
  pt: alimentação infantil, leite para bebés, amamentação, ?papas, biberão, amamentar, leite em pó
  ro: hrană pentru bebeluși, lapte praf, alăptare, biberon, mâncare pentru bebeluși, lapte pentru bebeluși
  sk: dojčenská výživa, detská výživa, dojčenie, príkrmy, Sunar
  sl: hrana za dojenčke, dojenje, mleko za dojenčke, kašica
  sv: barnmat, modersmjölksersättning, amning, amma, välling, barnmatsburkar
  see: food, nutrition, paediatrics
