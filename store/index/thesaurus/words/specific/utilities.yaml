# Energy, waste, pollutants and emergency equipment: narrow subjects of open data portals. See ../../compile.c.

oil refinery:
  de: Raffinerie
  el: διυλιστήριο
  en: oil refinery, refinery
  es: refinería
  fr: raffinerie
  it: raffineria
  nl: raffinaderij
  pl: rafineria
  broader: factory

oil rig:
  de: Bohrinsel
  en: oil rig, oil platform
  es: plataforma petrolífera
  fr: plateforme pétrolière
  it: piattaforma petrolifera
  nl: booreiland
  pl: platforma wiertnicza

shale gas:
  de: Schiefergas
  en: shale gas
  es: gas de esquisto
  fr: gaz de schiste
  it: gas di scisto
  nl: schaliegas
  pl: gaz łupkowy
  see: fracking
  broader: natural gas

fracking:
  de: Fracking
  en: fracking
  es: fracturación hidráulica
  fr: fracturation hydraulique
  it: fratturazione idraulica
  nl: fracking
  pl: szczelinowanie
  see: shale gas

gas leak:
  de: Gasleck, Gasaustritt
  en: gas leak
  es: fuga de gas
  fr: fuite de gaz
  it: fuga di gas
  nl: gaslek
  pl: wyciek gazu

underground cable:
  de: Erdkabel
  en: underground cable
  es: cable subterráneo
  fr: câble souterrain
  it: cavo interrato
  nl: grondkabel
  pl: kabel podziemny
  broader: power line

pumped storage:
  de: Pumpspeicher, Pumpspeicherwerk, Pumpspeicherkraftwerk
  en: pumped storage
  es: central de bombeo
  fr: pompage-turbinage
  it: pompaggio idroelettrico
  nl: pompcentrale
  pl: elektrownia szczytowo-pompowa
  see: hydropower
  broader: hydropower

district cooling:
  de: Fernkälte
  en: district cooling
  es: red de frío
  fr: réseau de froid
  it: teleraffrescamento
  nl: koudenet
  pl: chłód sieciowy
  sv: fjärrkyla
  see: air conditioning
  broader: cooling

fuel cell:
  de: Brennstoffzelle
  en: fuel cell
  es: pila de combustible
  fr: pile à combustible
  it: cella a combustibile
  nl: brandstofcel
  pl: ogniwo paliwowe

charcoal:
  de: Holzkohle
  en: charcoal
  es: carbón vegetal
  fr: charbon de bois
  it: carbone vegetale
  nl: houtskool
  pl: węgiel drzewny

kerosene:
  de: Kerosin
  en: kerosene, jet fuel
  es: queroseno
  fr: kérosène
  it: cherosene
  nl: kerosine
  pl: paliwo lotnicze
  broader: fossil fuels

scrap metal:
  de: Schrott, Altmetall
  en: scrap metal
  es: chatarra
  et: vanametall, vanametalli
  fr: ferraille
  it: rottami metallici
  lv: metāllūžņi
  nl: schroot
  pl: złom
  see: metal, aluminium, silver, copper, gold, zinc
  broader: waste

medical waste:
  bg: болнични отпадъци
  de: medizinische Abfälle
  en: medical waste, clinical waste
  es: residuos sanitarios
  fr: déchets médicaux
  it: rifiuti sanitari
  nl: medisch afval
  pl: odpady medyczne
  broader: waste

marine litter:
  de: Meeresmüll
  en: marine litter
  es: basura marina
  fr: déchets marins
  it: rifiuti marini
  nl: zwerfvuil op zee
  pl: odpady morskie
  see: plastic waste
  broader: waste

cigarette butts:
  de: Zigarettenkippen
  en: cigarette butts
  es: colillas
  fr: mégots
  it: mozziconi
  nl: peuken
  pl: niedopałki
  broader: waste

Christmas tree:
  de: Weihnachtsbaum, Weihnachtsbäume
  en: Christmas tree
  es: árbol de Navidad
  fr: sapin de Noël
  it: albero di Natale
  nl: kerstboom, kerstbomen
  pl: choinka

bin bag:
  de: Müllsack, Abfallsack
  en: bin bag, rubbish bag
  es: bolsa de basura
  fr: sac poubelle
  it: sacco per rifiuti
  nl: vuilniszak, huisvuilzak
  pl: worek na śmieci, worki na śmieci
  see: waste container

garbage truck:
  da: skraldebil
  de: Müllwagen, Müllfahrzeug
  el: απορριμματοφόρο
  en: garbage truck, bin lorry
  es: camión de basura
  et: prügiauto
  fi: roska-auto
  fr: camion poubelle
  it: camion della spazzatura
  lt: šiukšliavežė
  nl: vuilniswagen
  pl: śmieciarka, śmieciarek
  pt: camião do lixo
  sv: sopbil
  see: waste collection, waste collection calendar, bulky waste

repair cafe:
  de: Reparaturcafé, Repair-Café
  en: repair cafe
  es: café de reparaciones
  fr: café réparation, Repair Café
  it: repair café
  nl: repaircafé, repair café
  pl: kawiarenka naprawcza
  see: repair

leachate:
  de: Deponiesickerwasser
  en: leachate
  es: lixiviado
  fr: lixiviat
  it: percolato
  nl: percolaat
  pl: odcieki

oil spill:
  de: Ölpest, Ölunfall
  en: oil spill
  es: marea negra
  fr: marée noire
  it: sversamento di petrolio
  nl: olieramp, olielek
  pl: wyciek ropy
  broader: environmental accident

sulphur dioxide:
  de: Schwefeldioxid
  en: sulphur dioxide, sulfur dioxide
  es: dióxido de azufre
  fr: dioxyde de soufre
  it: biossido di zolfo
  nl: zwaveldioxide
  pl: dwutlenek siarki
  broader: air quality

carbon monoxide:
  de: Kohlenmonoxid
  en: carbon monoxide
  es: monóxido de carbono
  fr: monoxyde de carbone
  it: monossido di carbonio
  nl: koolmonoxide
  pl: tlenek węgla
  broader: air quality

benzene:
  de: Benzol
  en: benzene
  es: benceno
  fr: benzène
  it: benzene
  nl: benzeen
  pl: benzen
  broader: volatile organic compounds

soot:
  de: Rußpartikel
  en: soot, black carbon
  es: hollín
  fr: carbone suie
  it: fuliggine
  nl: roet
  pl: sadza
  broader: particulate matter

dioxin:
  de: Dioxin
  en: dioxin
  es: dioxina
  fr: dioxine
  it: diossina
  nl: dioxine
  pl: dioksyny
  broader: hazardous substances

volatile organic compounds:
  de: flüchtige organische Verbindungen
  en: volatile organic compounds
  es: compuestos orgánicos volátiles
  fr: composés organiques volatils
  it: composti organici volatili
  nl: vluchtige organische stoffen
  pl: lotne związki organiczne
  broader: air quality

nitrous oxide:
  de: Lachgas, Distickstoffoxid
  en: nitrous oxide
  es: óxido nitroso
  fr: protoxyde d'azote
  it: protossido di azoto
  nl: lachgas
  pl: podtlenek azotu
  see: methane
  broader: greenhouse gas

chlorine:
  de: Chlor
  en: chlorine
  es: cloro
  fr: chlore
  it: cloro
  nl: chloor
  pl: chlor

fluoride:
  de: Fluorid
  en: fluoride
  es: fluoruro
  fr: fluorure
  it: fluoruro
  nl: fluoride
  pl: fluorki

acid rain:
  de: saurer Regen
  en: acid rain
  es: lluvia ácida
  fr: pluie acide
  it: pioggia acida, piogge acide
  nl: zure regen
  pl: kwaśny deszcz

quiet area:
  de: ruhiges Gebiet
  en: quiet area
  es: zona tranquila
  fr: zone calme
  it: zona silenziosa
  nl: stiltegebied
  pl: obszar cichy
  see: noise map

fire engine:
  da: brandbil
  de: Löschfahrzeug, Feuerwehrfahrzeug
  en: fire engine, fire truck
  es: camión de bomberos
  fi: paloautot
  fr: camion de pompiers
  hu: tűzoltóautó
  it: autopompa
  mt: vetturi tat-tifi
  nl: brandweerwagen
  pl: wóz strażacki
  sv: brandbil
  see: fire brigade, fire station, volunteer fire brigade

firebreak:
  de: Brandschneise, Waldbrandschutzstreifen
  en: firebreak
  es: franja cortafuegos, áreas cortafuegos, fajas cortafuegos
  fr: coupure de combustible, coupe-feu
  it: viale tagliafuoco, viali tagliafuoco, fasce tagliafuoco
  nl: brandsingel, brandgang
  pl: pas przeciwpożarowy

arson:
  de: Brandstiftung
  el: εμπρησμός
  en: arson
  es: incendio provocado
  fr: incendie criminel
  it: incendio doloso
  nl: brandstichting
  pl: podpalenie
  broader: crime

false alarm:
  de: Fehlalarm
  en: false alarm
  es: falsa alarma
  fr: fausse alerte
  it: falso allarme
  nl: loos alarm
  pl: fałszywy alarm

assembly point:
  da: samlingssted
  de: Notfalltreffpunkt, Sammelplätze Notfall, Sammelplatz
  el: χώρος συγκέντρωσης
  en: assembly point, muster point
  es: punto de reunión, puntos de encuentro emergencia
  fi: kokoontumispaikka
  fr: point de rassemblement
  it: area di attesa, punto di raccolta emergenza, aree di attesa, punto di raccolta
  nl: verzamelplaats
  pl: miejsce zbiórki
  sv: återsamlingsplats
  see: evacuation, evacuation route
  see it: aree di emergenza

rescue point:
  de: Rettungspunkt
  en: rescue point
  es: punto de rescate
  fr: point de secours
  it: punto di soccorso
  nl: reddingspunt
  pl: punkt ratunkowy

sea rescue:
  de: Seenotrettung
  en: sea rescue
  es: salvamento marítimo
  fr: sauvetage en mer
  it: soccorso in mare
  nl: redding op zee
  pl: ratownictwo morskie
  see: search and rescue, mountain rescue, water rescue, coastguard
  broader: search and rescue

coastguard:
  bg: брегова охрана
  de: Küstenwache
  el: ακτοφυλακή
  en: coastguard, coast guard
  es: guardacostas
  fi: merivartiosto
  fr: garde-côtes
  ga: garda cósta
  hr: obalna straža
  it: guardia costiera, guardia costiera soccorso
  nl: kustwacht
  pl: straż przybrzeżna
  pt: guarda costeira
  see: search and rescue, mountain rescue, water rescue, sea rescue

explosion:
  de: Explosion
  en: explosion
  es: explosión
  fr: explosion
  it: esplosione
  nl: explosie, ontploffing
  pl: eksplozja

sandbag:
  de: Sandsack
  en: sandbag
  es: saco terrero
  fr: sac de sable
  it: sacco di sabbia
  nl: zandzak
  pl: worki z piaskiem

dog bite:
  de: Hundebiss, Beißvorfall
  en: dog bite
  es: mordedura de perro
  fr: morsure de chien
  it: morso di cane
  nl: hondenbeet, bijtincidenten
  pl: pogryzienie przez psa
  see: dangerous dog
  broader: injury

gas flaring:
  de: Gasfackel
  en: gas flaring
  es: quema en antorcha
  fr: torchage
  it: combustione in torcia
  nl: affakkelen
  pl: spalanie w pochodni

utility pole:
  de: Leitungsmast, Telefonmast
  en: utility pole
  es: poste eléctrico
  fi: sähkötolppa
  fr: poteau électrique
  hu: villanyoszlop
  it: palo della luce
  nl: elektriciteitspaal
  pl: słup energetyczny
  pt: poste elétrico
  ro: stâlp electric
  sv: elstolpe
  see: power line

light bulb:
  bg: крушка
  cs: žárovka
  de: Glühbirne, Leuchtmittel
  el: λαμπτήρες
  en: light bulb
  es: bombilla
  fr: ampoule électrique, ampoule
  ga: bolgáin
  hr: žarulja
  hu: izzó
  it: lampadina, lampadine
  lt: lemputės, lempučių
  lv: spuldzes
  mt: bozoz, bozza
  nl: gloeilamp
  pl: żarówka, żarówek
  pt: lâmpada
  ro: becuri, bec
  sk: žiarovka
  sl: žarnica
  see: lighting, light fixture
  broader: lighting

shore power:
  de: Landstrom
  en: shore power
  es: suministro eléctrico a buques
  fr: électrification des quais
  it: elettrificazione delle banchine
  nl: walstroom
  pl: zasilanie z lądu

nappies:
  de: Windel
  en: nappies, diapers
  es: pañal
  fr: couches jetables
  it: pannolini
  nl: luier
  pl: pieluchy

mattress:
  de: Matratze
  en: mattress
  es: colchón
  fr: matelas
  it: materasso
  nl: matras
  pl: materac

polycyclic aromatic hydrocarbons:
  de: polyzyklische aromatische Kohlenwasserstoffe
  en: polycyclic aromatic hydrocarbons
  es: hidrocarburos aromáticos policíclicos
  fr: hydrocarbures aromatiques polycycliques
  it: idrocarburi policiclici aromatici
  nl: polycyclische aromatische koolwaterstoffen
  pl: wielopierścieniowe węglowodory aromatyczne
  see: benzopyrene
  broader: hazardous substances

benzopyrene:
  de: Benzopyren
  en: benzopyrene
  es: benzopireno
  fr: benzopyrène
  it: benzopirene
  nl: benzopyreen
  pl: benzopiren
  see: polycyclic aromatic hydrocarbons
  broader: polycyclic aromatic hydrocarbons

formaldehyde:
  de: Formaldehyd
  en: formaldehyde
  es: formaldehído
  fr: formaldéhyde
  it: formaldeide
  nl: formaldehyde
  pl: formaldehyd
  broader: volatile organic compounds

lightning rod:
  de: Blitzableiter
  en: lightning rod
  es: pararrayos
  fr: paratonnerre
  it: parafulmine
  nl: bliksemafleider
  pl: piorunochron

firefighting water:
  de: Löschwasser
  en: firefighting water
  es: agua contra incendios
  fi: sammutusvesi, sammutusveden
  fr: défense extérieure contre l'incendie
  hu: oltóvíz
  it: acqua antincendio
  nl: bluswater
  pl: woda gaśnicza
  sv: släckvatten
  see: fire hydrant

fire lookout tower:
  de: Feuerwachturm
  en: fire lookout tower
  es: torre de vigilancia forestal
  fr: tour de guet
  it: torretta antincendio
  nl: brandtoren
  pl: dostrzegalnia

life jacket:
  de: Rettungsweste, Schwimmweste
  en: life jacket
  es: chaleco salvavidas
  fr: gilet de sauvetage
  it: giubbotto di salvataggio
  nl: reddingsvest
  pl: kamizelka ratunkowa
  broader: protective equipment

landmine:
  de: Landmine
  el: νάρκες
  en: landmine
  es: mina terrestre
  et: miinid
  fr: mine terrestre
  it: mina terrestre
  lt: minos
  lv: mīnas
  nl: landmijn
  pl: mina lądowa
  see: unexploded ordnance, demining, explosives
  broader: unexploded ordnance

demining:
  de: Minenräumung
  en: demining
  es: desminado
  et: demineerimine, demineerimise
  fr: déminage
  hr: razminiranje
  it: sminamento
  lt: išminavimas
  lv: atmīnēšana
  nl: ontmijning
  pl: rozminowanie
  ro: deminare
  sl: razminiranje
  see: landmine, unexploded ordnance, explosives

underfloor heating:
  bg: подово отопление
  de: Fußbodenheizung
  en: underfloor heating
  es: suelo radiante
  fr: plancher chauffant
  hr: podno grijanje
  it: riscaldamento a pavimento
  nl: vloerverwarming
  pl: ogrzewanie podłogowe
  sl: talno ogrevanje
  see: heating, electric heating
  broader: heating

butane:
  de: Butan
  en: butane
  es: butano
  fr: butane
  hr: butan
  it: butano
  nl: butaan
  pl: butan
  see: liquefied petroleum gas
  broader: liquefied petroleum gas

heat cost allocator:
  de: Heizkostenverteiler
  en: heat cost allocator
  es: repartidor de costes de calefacción
  fr: répartiteur de chauffage
  hr: razdjelnik topline
  hu: fűtési költségmegosztó
  it: ripartitore di calore
  nl: warmtekostenverdeler
  pl: podzielnik ciepła
  ro: repartitor de căldură
  sl: delilnik stroškov ogrevanja
  see: heating cost billing

air-source heat pump:
  da: luft til vand-varmepumpe
  de: Luftwärmepumpe
  en: air-source heat pump
  es: bomba de calor aerotérmica
  et: õhksoojuspump
  fi: ilmalämpöpumppu
  fr: PAC air-eau
  it: pompa di calore ad aria
  nl: luchtwarmtepomp
  pl: powietrzna pompa ciepła
  sv: luftvärmepump
  see: heat pump
  broader: heat pump
