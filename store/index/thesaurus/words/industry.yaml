# Industry: manufacturing, machines, materials, construction, supply chains, trade.

industry:
  bg: промишленост, индустрия, индустриален, промишлен, индустриални
  cs: průmysl, průmyslový
  da: industri, industriel, industrivirksomhed
  de: Industrie, industriell, Industriebetrieb
  el: βιομηχανία, βιομηχανίες, βιομηχανικός
  en: industry, industrial, industrial sector
  es: industria, industrial
  et: tööstus, tööstuslik, tööstused, tööstusettevõte
  fi: teollisuus, teollinen, teollisuuden, teollisen, teollisuusyritys
  fr: industrie, industriel
  ga: tionscal, tionsclaíocht, tionscail, tionsclaíoch, tionsclaíochta
  hr: industrija, industrijski
  hu: ipar, iparvállalat
  it: industria, industriale
  lt: pramonė, pramoninis
  lv: rūpniecība, industrija, rūpniecisks, ražošanas nozare
  mt: industrija, industrijali
  nl: industrie, nijverheid, industrieel, industriebedrijven
  pl: przemysł
  pt: indústria, industrial, industriais
  ro: industrie, industrial
  sk: priemysel, priemyselný, priemyslu
  sl: industrija, industrijski
  sv: industri, industriell, industriföretag
  see: manufacturing, factory, industry 4.0
  see hu: iparvállalatok

manufacturing:
  bg: производство, преработваща промишленост, произвеждам, производствен
  cs: výroba, zpracovatelský průmysl, vyrábět, výrobní
  da: fremstilling, fremstillingsindustri, produktion, producere, fremstille
  de: Fertigung, Produktion, Herstellung, verarbeitendes Gewerbe, produzieren
  el: μεταποίηση, παραγωγή, κατασκευή προϊόντων, μεταποιητικός
  en: manufacturing, industrial production, manufacture
  es: fabricación, manufactura, producción industrial, ?producción, manufacturero
  et: tootmine, töötlev tööstus, tootma, valmistamine, tootmise
  fi: valmistus, tuotanto, valmistava teollisuus, valmistaa, tuottaa, valmistuksen
  fr: fabrication, industrie manufacturière, production industrielle, ?production, manufacture
  ga: déantúsaíocht, monaraíocht, déanamh, táirgeadh, déantús, déantúsaíochta, monaraíochta
  hr: proizvodnja, prerađivačka industrija, proizvoditi, proizvodni
  hu: gyártás, termelés, feldolgozóipar, gyártani, termelni, előállítás
  it: produzione, manifattura, fabbricazione, produrre, manifatturiero, fabbricare, produzione industriale manifatturiera
  lt: gamyba, apdirbamoji pramonė, gamybinis
  lv: ražošana, apstrādes rūpniecība, ražot, izgatavošana
  mt: manifattura, produzzjoni industrijali, produzzjoni, jimmanifattura
  nl: fabricage, productie, maakindustrie, produceren, fabriceren, vervaardigen
  pl: produkcja, wytwarzanie, przetwórstwo przemysłowe, produkować, produkcyjny, wytwórczość
  pt: fabrico, manufatura, produção industrial, fabricar, ?produção, manufatureira, fabricação
  ro: producție, fabricație, industria prelucrătoare, fabricare
  sk: výroba, spracovateľský priemysel, vyrábať, výrobný
  sl: proizvodnja, predelovalna industrija, proizvajati, izdelava, proizvodni
  sv: tillverkning, produktion, tillverkningsindustri, producera, framställning, tillverka
  see: industry, factory, production planning, manufacturer
  broader: industry
  see et: toodang
  see ro: producător industrial

factory:
  bg: завод, фабрика, ?цех
  cs: továrna, výrobní závod, fabrika, závod výrobní, továren
  da: fabrik, produktionsanlæg, fabrikshal
  de: Fabrik, ?Werk, Produktionsanlage, Produktionsstätte
  el: εργοστάσιο, βιομηχανική εγκατάσταση, εργοστάσια, εργοστασιακός, βιοτεχνία παραγωγής
  en: factory, production plant, manufacturing plant, production site
  es: fábrica, planta de producción, planta industrial, fábricas, planta de fabricación, fabril
  et: tehas, tootmishoone, tehased, vabrik
  fi: tehdas, tuotantolaitos, tehtaat, tuotantolaitokset, tehtaan
  fr: usine, site de production, site industriel, site de fabrication
  ga: monarcha, monarchana, monarchan
  hr: tvornica, proizvodni pogon, pogon, tvornički
  hu: gyár, üzem, termelőüzem, gyártócsarnok, üzemek, termelőüzemek
  it: fabbrica, ?stabilimento, fabbriche, opificio, impianto produttivo, opifici
  lt: gamykla, fabrikas, cechas
  lv: rūpnīca, fabrika, ražotne, cehs
  mt: fabbrika
  nl: fabriek, productielocatie, productiebedrijf, productiehal, productiebedrijven
  pl: fabryka, zakład produkcyjny, hala produkcyjna, ?zakłady
  pt: fábrica, unidade fabril, fábricas, unidade de produção, unidades fabris
  ro: fabrică, uzină, fabrici, unitate de producție
  sk: továreň, výrobný závod, fabrika, závod, továrne
  sl: tovarna, proizvodni obrat, tovarniški, obrat
  sv: fabrik, produktionsanläggning, bruk
  see: manufacturing, industrial estate, machine, industry
  see en: shop floor
  see pl: zakład pracy
  see sv: industrilokal

industry 4.0:
  bg: индустрия 4.0, умно производство, интелигентна фабрика
  cs: průmysl 4.0, chytrá továrna, digitalizace výroby, chytrých továren
  da: industri 4.0, smart produktion
  de: Industrie 4.0, intelligente Fabrik, Smart Factory
  el: βιομηχανία 4.0, έξυπνο εργοστάσιο
  en: industry 4.0, smart manufacturing, smart factory, digital manufacturing
  es: industria 4.0, fábrica inteligente, fabricación inteligente, smart factory, industria conectada
  et: tööstus 4.0, tark tootmine, tark tehas
  fi: teollisuus 4.0, älykäs tehdas, älykäs valmistus
  fr: industrie 4.0, industrie du futur, usine intelligente, usine connectée, smart factory
  ga: tionscal 4.0, déantúsaíocht chliste
  hr: industrija 4.0, pametna tvornica
  hu: ipar 4.0, okosgyár, intelligens gyártás
  it: industria 4.0, fabbrica intelligente, transizione 4.0, smart factory
  lt: pramonė 4.0, išmanioji gamykla
  lv: industrija 4.0, viedā ražošana, viedā rūpnīca
  mt: industrija 4.0, manifattura intelliġenti
  nl: industrie 4.0, slimme fabriek, slimme industrie
  pl: przemysł 4.0, inteligentna fabryka
  pt: indústria 4.0, fábrica inteligente, smart factory, indústria do futuro
  ro: industria 4.0, fabrică inteligentă
  sk: priemysel 4.0, inteligentná továreň
  sl: industrija 4.0, pametna tovarna
  sv: industri 4.0, smart fabrik, smart industri
  see: manufacturing, digital twin, automation, industrial data
  see it: transizione 5.0

industrial data:
  bg: индустриални данни, производствени данни
  cs: průmyslová data, výrobní data
  da: industridata, produktionsdata
  de: Industriedaten, Produktionsdaten
  el: βιομηχανικά δεδομένα, δεδομένα παραγωγής
  en: industrial data, production data, manufacturing data
  es: datos industriales, datos de producción
  et: tööstusandmed, tootmisandmed
  fi: teollisuusdata, tuotantodata
  fr: données industrielles, données de production
  ga: sonraí tionsclaíocha
  hr: industrijski podaci, podaci o proizvodnji
  hu: ipari adatok, termelési adatok
  it: dati industriali, dati di produzione
  lt: pramoniniai duomenys, gamybos duomenys
  lv: rūpniecības dati, ražošanas dati
  mt: data industrijali
  nl: industriële data, productiegegevens
  pl: dane przemysłowe, dane produkcyjne
  pt: dados industriais, dados de produção
  ro: date industriale, date de producție
  sk: priemyselné dáta, výrobné údaje
  sl: industrijski podatki, proizvodni podatki
  sv: industridata, produktionsdata
  see: industry 4.0, manufacturing, machine data, Catena-X, Manufacturing-X

Catena-X:
  bg: Catena-X
  cs: Catena-X
  da: Catena-X
  de: Catena-X
  el: Catena-X
  en: Catena-X
  es: Catena-X
  et: Catena-X
  fi: Catena-X
  fr: Catena-X
  ga: Catena-X
  hr: Catena-X
  hu: Catena-X
  it: Catena-X
  lt: Catena-X
  lv: Catena-X
  mt: Catena-X
  nl: Catena-X
  pl: Catena-X
  pt: Catena-X
  ro: Catena-X
  sk: Catena-X
  sl: Catena-X
  sv: Catena-X
  see: industrial data, automotive industry, data space, Manufacturing-X
  broader: data space

Manufacturing-X:
  bg: Manufacturing-X
  cs: Manufacturing-X
  da: Manufacturing-X
  de: Manufacturing-X
  el: Manufacturing-X
  en: Manufacturing-X
  es: Manufacturing-X
  et: Manufacturing-X
  fi: Manufacturing-X
  fr: Manufacturing-X
  ga: Manufacturing-X
  hr: Manufacturing-X
  hu: Manufacturing-X
  it: Manufacturing-X
  lt: Manufacturing-X
  lv: Manufacturing-X
  mt: Manufacturing-X
  nl: Manufacturing-X
  pl: Manufacturing-X
  pt: Manufacturing-X
  ro: Manufacturing-X
  sk: Manufacturing-X
  sl: Manufacturing-X
  sv: Manufacturing-X
  see: industrial data, Catena-X, data space
  broader: data space

machine:
  bg: машина, машинен, машинни
  cs: stroj, strojní
  da: maskine
  de: Maschine
  el: μηχάνημα, μηχανήματα, ?μηχανή
  en: machine, machinery, industrial machines
  es: máquina, maquinaria
  et: masin, tööstusseade, tööstusseadme
  fi: kone
  fr: machine, engins
  ga: meaisín, innealra, meaisíní
  hr: stroj, strojevi, strojni
  hu: gép
  it: macchinario, macchine industriali
  lt: įrenginys
  lv: mašīna, iekārta
  mt: magna, makkinarju
  nl: machine, machines
  pl: maszyna
  pt: máquina, maquinaria, máquinas industriais
  ro: mașină industrială, utilaj, mașinărie
  sk: stroj, strojový
  sl: stroj, strojni
  sv: maskin
  see: machine tool, machine data, maintenance, mechanical engineering
  see bg: съоръжение, съоръжения
  see el: μηχανολογικός εξοπλισμός
  see et: seadmed
  see lt: staklės, įranga
  see lv: tehnika
  see nl: werktuigen

mechanical engineering:
  bg: машиностроене
  cs: strojírenství, strojírenský
  da: maskinindustri, maskinfabrik
  de: Maschinenbau
  el: μηχανολογία
  en: mechanical engineering
  es: ingeniería mecánica
  et: masinaehitus, masinatööstus, masinaehitused
  fi: konepaja, koneenrakennus, koneenrakennuksen
  fr: génie mécanique, construction mécanique, construction de machines
  ga: innealtóireacht mheicniúil
  hr: strojarstvo
  hu: gépipar, gépgyártás, gépgyártó
  it: ingegneria meccanica, meccanica
  lt: mašinų gamyba
  lv: mašīnbūve
  mt: inġinerija mekkanika
  nl: machinebouw, werktuigbouwkunde, machinebouwer
  pl: przemysł maszynowy, budowa maszyn
  pt: engenharia mecânica, mecânica industrial
  ro: construcții de mașini
  sk: strojárstvo, strojársky
  sl: strojništvo, strojegradnja
  sv: maskinteknik, verkstadsindustri, maskinbyggare
  see: machine, engineering
  broader: engineering

machine data:
  bg: машинни данни, данни от машини
  cs: strojová data, data ze strojů
  da: maskindata
  de: Maschinendaten, MDE, Betriebsdatenerfassung, BDE
  el: δεδομένα μηχανημάτων
  en: machine data, equipment data
  es: datos de máquina
  et: masinaandmed, seadmete andmed
  fi: konedata, laitedata
  fr: données machine, données d'équipement
  ga: sonraí meaisín
  hr: podaci o strojevima, podaci sa strojeva
  hu: gépadatok, gépi adatgyűjtés
  it: dati macchina, monitoraggio macchine
  lt: įrenginių duomenys, mašinų duomenys
  lv: iekārtu dati, mašīnu dati
  mt: data tal-magni
  nl: machinedata
  pl: dane maszynowe
  pt: dados de máquina
  ro: date de la mașini
  sk: strojové dáta, údaje zo strojov
  sl: podatki strojev, strojni podatki
  sv: maskindata
  see: machine, condition monitoring, industrial data, machine monitoring
  broader: industrial data
  see de: Maschinenanbindung

machine tool:
  bg: металорежеща машина
  cs: obráběcí stroj
  da: værktøjsmaskine
  de: Werkzeugmaschine
  el: εργαλειομηχανή
  en: machine tool
  es: máquina herramienta
  et: tööpink, metallitöötluspink
  fi: työstökone
  fr: machine-outil
  ga: meaisín-uirlis, meaisín-uirlise, meaisín-uirlisí
  hr: alatni stroj, alatni strojevi
  hu: szerszámgép
  it: macchina utensile
  lt: metalo apdirbimo staklės
  lv: darbgalds
  mt: għodda tal-magna
  nl: werktuigmachine
  pl: obrabiarka, obrabiarek
  pt: máquina-ferramenta
  ro: mașină-unealtă, mașini-unelte
  sk: obrábací stroj
  sl: obdelovalni stroj
  sv: verktygsmaskin
  see: machine, metalworking, machining, CNC, tool, milling, lathe
  see bg: машина с ЦПУ, фреза
  see cs: frézek
  see et: treimine
  see it: torneria
  see lt: tekinimas
  see lv: virpošana
  see ro: strungărie
  see sk: fréza
  broader: machine

machining:
  bg: механична обработка
  cs: obrábění, CNC obrábění
  da: spåntagning, CNC-bearbejdning
  de: Zerspanung
  el: κατεργασία CNC
  en: machining, CNC machining
  es: mecanizado
  et: CNC töötlus
  fi: koneistus, CNC-koneistus, koneistuksen
  fr: usinage
  ga: meaisíniú, meaisínithe
  hr: CNC obrada
  hu: CNC megmunkálás
  it: lavorazione CNC
  lt: mechaninis apdirbimas
  lv: CNC apstrāde
  mt: immaxinjar
  nl: verspaning
  pl: obróbka CNC
  pt: maquinagem CNC, maquinagem
  ro: prelucrare CNC
  sk: CNC obrábanie
  sl: CNC obdelava
  sv: CNC-bearbetning, skärande bearbetning
  see: machine tool, CNC, metalworking, milling, lathe
  broader: metalworking

CNC:
  bg: CNC
  cs: CNC
  da: CNC
  de: CNC
  el: CNC
  en: CNC
  es: CNC
  et: CNC
  fi: CNC
  fr: CNC
  ga: CNC
  hr: CNC
  hu: CNC
  it: CNC
  lt: CNC
  lv: CNC
  mt: CNC
  nl: CNC
  pl: CNC
  pt: CNC
  ro: CNC
  sk: CNC
  sl: CNC
  sv: CNC
  see: machine tool, machining, milling, lathe

milling:
  bg: фрезоване
  cs: frézování, frézka
  da: fræsning, fræser
  de: CNC-Fräsen, Fräsen, Fräse
  el: φρεζάρισμα
  en: milling
  es: fresado CNC, fresadora
  et: freesimine
  fi: jyrsintä
  fr: fraisage CNC, fraiseuse
  ga: muilleáil
  hr: glodanje, glodalica
  hu: marás, marógép
  it: fresatura, fresatrice
  lt: CNC frezavimas, frezavimas
  lv: frēzēšana
  mt: milling
  nl: CNC-frezen, freesmachine
  pl: frezowanie, frezarka
  pt: fresagem, fresadora
  ro: frezare
  sk: frézovanie
  sl: rezkanje, rezkalni stroj
  sv: fräsning, fräsmaskin
  see: machine tool, machining, CNC, lathe
  broader: machining

lathe:
  bg: струг
  cs: soustruh
  da: drejebænk
  de: Drehmaschine, Drehbank
  el: τόρνος
  en: lathe
  es: ?torno
  et: treipink
  fi: sorvi
  fr: tour numérique
  ga: deil
  hr: tokarilica
  hu: eszterga
  it: tornio
  lt: tekinimo staklės
  lv: virpa
  mt: torn
  nl: draaibank
  pl: tokarka
  pt: torno
  ro: strung
  sk: sústruh
  sl: stružnica
  sv: svarv
  see: machine tool, machining, milling, CNC
  broader: machine tool

tool:
  bg: инструмент
  cs: nářadí, nástroj
  da: ?værktøj
  de: Werkzeug
  el: εργαλεία
  en: ?tools
  es: herramientas
  et: tööriist, tööriistad
  fi: ?työkalut
  fr: outillage, ?outils
  ga: uirlisí, uirlis, uirlise
  hr: alat
  hu: szerszám, szerszámok
  it: utensile, attrezzi
  lt: įrankiai
  lv: darbarīks, instrumenti
  mt: għodda, għodod
  nl: gereedschap, gereedschappen
  pl: narzędzia
  pt: ferramentas
  ro: unealtă, scule, unelte
  sk: náradie, nástroj
  sl: orodje, orodij
  sv: ?verktyg
  see: machine tool, machine, hand tool, power tool, hardware store
  see bg: бормашина, чук, отвертка
  see cs: vrtačka, kladivo, šroubovák, vrtaček
  see da: boremaskine, skruemaskine
  see de: Bohrmaschine, Akkuschrauber
  see el: τρυπάνι
  see es: taladro
  see et: tööriistarent, akutrell, tööriistarendi
  see fi: porakone, akkuporakone
  see fr: perceuse, outils de bricolage
  see ga: druilire
  see hr: bušilica, čekić, odvijač
  see hu: fúrógép, csavarhúzó
  see it: trapano, attrezzatura
  see lt: gręžtuvas
  see lv: urbjmašīna
  see mt: drill
  see nl: boormachine, schroevendraaier
  see pl: wiertarka, młotek, wiertarek, młotka
  see pt: berbequim
  see ro: bormașină
  see sk: vŕtačka, kladivo, skrutkovač, vŕtačiek
  see sl: vrtalnik, kladivo, izvijač
  see sv: borrmaskin, skruvdragare

hand tool:
  bg: ръчни инструменти
  cs: ruční nářadí
  da: håndværktøj
  de: Handwerkzeug
  el: εργαλείο χειρός
  en: hand tool
  es: herramienta manual
  et: käsitööriist
  fi: käsityökalu
  fr: outil à main
  ga: uirlis láimhe
  hr: ručni alat
  hu: kéziszerszám, kéziszerszámok
  it: utensile manuale
  lt: rankinis įrankis
  lv: rokas instruments
  mt: għodda tal-idejn
  nl: handgereedschap
  pl: narzędzie ręczne
  pt: ferramenta manual
  ro: sculă de mână
  sk: ručné náradie
  sl: ročno orodje
  sv: handverktyg
  see: tool, power tool
  broader: tool

power tool:
  bg: електроинструмент
  cs: elektrické nářadí
  da: elværktøj
  de: Elektrowerkzeug
  el: ηλεκτρικό εργαλείο
  en: power tool
  es: herramienta eléctrica
  et: elektritööriist, elektritööriista
  fi: sähkötyökalu
  fr: outil électrique
  ga: uirlis chumhachta
  hr: električni alat
  hu: elektromos szerszám
  it: elettroutensile
  lt: elektrinis įrankis
  lv: elektroinstruments
  mt: għodda elettrika
  nl: elektrisch gereedschap
  pl: elektronarzędzie
  pt: ferramenta elétrica
  ro: sculă electrică
  sk: elektrické náradie
  sl: električno orodje
  sv: elverktyg
  see: tool, hand tool
  broader: tool

industrial control system:
  bg: система за управление на производството
  cs: průmyslový řídicí systém
  da: industriel styring, styringsanlæg
  de: Industriesteuerung, Steuerungstechnik, Leitsystem
  el: σύστημα βιομηχανικού ελέγχου
  en: industrial control system, operational technology
  es: sistema de control industrial
  et: tööstuslik juhtimissüsteem
  fi: ohjausjärjestelmä
  fr: contrôle-commande, système de contrôle industriel
  ga: córas rialaithe thionsclaíoch
  hr: industrijski upravljački sustav
  hu: ipari vezérlőrendszer, vezérléstechnika, vezérléstechnikai
  it: sistema di controllo industriale
  lt: pramoninė valdymo sistema
  lv: rūpnieciskā vadības sistēma
  mt: sistema ta' kontroll industrijali
  nl: industrieel besturingssysteem, besturingstechniek
  pl: przemysłowy system sterowania
  pt: sistema de controlo industrial, controle industrial
  ro: sistem de control industrial
  sk: priemyselný riadiaci systém
  sl: industrijski krmilni sistem
  sv: industriellt styrsystem, styrsystem
  see: industrial automation, programmable logic controller, SCADA, industry 4.0, automation, machine
  see da: SRO
  see fr: automaticien
  see pl: sterownik
  see sl: krmilnik
  see sv: styr- och övervakningssystem

industrial automation:
  bg: промишлена автоматизация
  cs: průmyslová automatizace
  da: industriautomation
  de: Industrieautomation, Automatisierungstechnik
  el: βιομηχανικός αυτοματισμός
  en: industrial automation
  es: automatización industrial
  et: tööstusautomaatika
  fi: teollisuusautomaatio
  fr: automatisme industriel
  ga: uathoibriú tionsclaíoch
  hr: industrijska automatizacija
  hu: ipari automatizálás
  it: automazione industriale
  lt: pramoninė automatika
  lv: rūpnieciskā automatizācija
  mt: awtomazzjoni industrijali
  nl: industriële automatisering
  pl: automatyka przemysłowa
  pt: automação industrial
  ro: automatizare industrială, automatizări industriale
  sk: priemyselná automatizácia
  sl: industrijska avtomatizacija
  sv: industriautomation
  see: industrial control system, automation, programmable logic controller, SCADA
  broader: automation

programmable logic controller:
  bg: ПЛК, PLC
  cs: PLC
  da: PLC
  de: SPS, speicherprogrammierbare Steuerung, PLC
  el: PLC
  en: PLC, programmable logic controller
  es: autómata programable, PLC
  et: PLC
  fi: ohjelmoitava logiikka, PLC, ohjauslogiikka
  fr: automate programmable, API industriel
  ga: PLC
  hr: PLC
  hu: PLC
  it: PLC
  lt: PLC
  lv: PLC
  mt: PLC
  nl: PLC
  pl: sterownik PLC, PLC
  pt: autómato programável, PLC
  ro: automat programabil, PLC
  sk: PLC
  sl: PLC
  sv: PLC
  see: industrial control system, SCADA, industrial automation
  broader: industrial control system

SCADA:
  bg: SCADA
  cs: SCADA
  da: SCADA
  de: SCADA
  el: SCADA
  en: SCADA
  es: SCADA
  et: SCADA
  fi: SCADA
  fr: SCADA
  ga: SCADA
  hr: SCADA
  hu: SCADA
  it: SCADA
  lt: SCADA
  lv: SCADA
  mt: SCADA
  nl: SCADA
  pl: SCADA
  pt: SCADA
  ro: SCADA
  sk: SCADA
  sl: SCADA
  sv: SCADA
  see: industrial control system, programmable logic controller, industrial automation
  broader: industrial control system

industrial robot:
  bg: индустриален робот, индустриални роботи
  cs: průmyslový robot, průmysloví roboti
  da: industrirobot
  de: Industrieroboter
  el: βιομηχανικό ρομπότ
  en: industrial robot
  es: robot industrial, robots industriales
  et: tööstusrobot, tööstusroboti
  fi: teollisuusrobotti
  fr: robot industriel
  ga: róbat tionsclaíoch
  hr: industrijski robot
  hu: ipari robot
  it: robot industriale
  lt: pramoninis robotas
  lv: rūpnieciskais robots
  mt: robot industrijali
  nl: industriële robot
  pl: robot przemysłowy
  pt: robô industrial, robôs industriais
  ro: robot industrial
  sk: priemyselný robot
  sl: industrijski robot
  sv: industrirobot
  see: robot, automation, machine, robot arm, cobot
  broader: robot

robot arm:
  bg: роботизирана ръка
  cs: robotické rameno
  da: robotarm
  de: Roboterarm
  el: ρομποτικός βραχίονας
  en: robot arm
  es: brazo robótico
  et: robotkäsi
  fi: robottikäsi, robottikäden
  fr: bras robotisé
  ga: géag róbatach
  hr: robotska ruka
  hu: robotkar
  it: braccio robotico
  lt: roboto ranka
  lv: robotroka
  mt: driegħ robotiku
  nl: robotarm
  pl: ramię robota
  pt: braço robótico
  ro: braț robotic
  sk: robotické rameno
  sl: robotska roka
  sv: robotarm
  see: industrial robot, robot, cobot
  broader: robot

cobot:
  bg: cobot
  cs: cobot, kolaborativní robot
  da: cobot
  de: cobot
  el: cobot
  en: cobot
  es: cobot, cobots
  et: cobot
  fi: cobot
  fr: cobot
  ga: cobot
  hr: cobot
  hu: cobot
  it: cobot
  lt: cobot
  lv: cobot
  mt: cobot
  nl: cobot
  pl: cobot
  pt: cobot, cobots
  ro: cobot
  sk: cobot
  sl: cobot
  sv: cobot
  see: industrial robot, robot, robot arm
  broader: industrial robot

production planning:
  bg: планиране на производството, управление на производството
  cs: plánování výroby, řízení výroby
  da: produktionsplanlægning, produktionsstyring
  de: Produktionsplanung, Fertigungssteuerung
  el: προγραμματισμός παραγωγής, διαχείριση παραγωγής, πλάνο παραγωγής
  en: production planning, production scheduling
  es: planificación de la producción, control de la producción, planificar producción, gestión de producción
  et: tootmise planeerimine, tootmise juhtimine, tootmise planeerimise, tootmise juhtimise
  fi: tuotannonsuunnittelu, tuotannonohjaus, tuotannonohjauksen
  fr: planification de la production, ordonnancement, gestion de production, planning de production
  ga: pleanáil táirgthe
  hr: planiranje proizvodnje, upravljanje proizvodnjom
  hu: termeléstervezés, gyártásirányítás, termelésirányítás
  it: pianificazione della produzione, gestione della produzione, programmazione produzione
  lt: gamybos planavimas, gamybos valdymas
  lv: ražošanas plānošana, ražošanas vadība
  mt: ippjanar tal-produzzjoni
  nl: productieplanning, productiebesturing
  pl: planowanie produkcji, zarządzanie produkcją, sterowanie produkcją
  pt: planeamento da produção, gestão da produção, planejamento da produção, planear produção
  ro: planificarea producției, managementul producției
  sk: plánovanie výroby, riadenie výroby
  sl: načrtovanje proizvodnje, vodenje proizvodnje
  sv: produktionsplanering, produktionsstyrning
  see: manufacturing, business software, manufacturing execution system, bill of materials
  see fr: GPAO
  see it: software produzione

manufacturing execution system:
  bg: manufacturing execution system
  cs: manufacturing execution system, MES
  da: manufacturing execution system
  de: manufacturing execution system, MES
  el: manufacturing execution system, MES
  en: manufacturing execution system, MES
  es: manufacturing execution system, software MES
  et: manufacturing execution system
  fi: manufacturing execution system
  fr: manufacturing execution system
  ga: manufacturing execution system
  hr: manufacturing execution system
  hu: manufacturing execution system
  it: manufacturing execution system, software MES
  lt: manufacturing execution system
  lv: manufacturing execution system
  mt: manufacturing execution system
  nl: manufacturing execution system
  pl: manufacturing execution system, MES
  pt: manufacturing execution system
  ro: manufacturing execution system, software MES
  sk: manufacturing execution system
  sl: manufacturing execution system
  sv: manufacturing execution system
  see: production planning, business software
  broader: business software

maintenance:
  bg: поддръжка на съоръжения, техническо обслужване, ?поддръжка, ?сервиз, профилактика на машини
  cs: údržba strojů, údržba zařízení, servis strojů, údržba, ?servis
  da: vedligeholdelse, vedligehold, serviceeftersyn
  de: Instandhaltung, Anlagenwartung, Maschinenwartung, instand halten, Wartung
  el: συντήρηση εξοπλισμού, τεχνική συντήρηση, συντήρηση, service
  en: equipment maintenance, plant maintenance, maintenance, servicing, maintain equipment, upkeep
  es: mantenimiento industrial, mantenimiento de equipos, mantenimiento
  et: seadmete hooldus, tehniline hooldus, hooldustööd, hooldama
  fi: kunnossapito, laitehuolto, huolto, huoltaa, huollot, kunnossapidon, laitehuollon
  fr: maintenance industrielle, entretien des équipements, ?entretien
  ga: cothabháil trealaimh, cothabháil, cothabhála
  hr: održavanje strojeva, održavanje opreme, održavanje, ?servis
  hu: gépkarbantartás, üzemfenntartás, berendezések karbantartása, karbantartás, karbantartani
  it: manutenzione industriale, manutenzione impianti, manutenzione macchinari, manutenzione
  lt: įrangos priežiūra, įrenginių techninė priežiūra, priežiūra, techninis aptarnavimas, įrangos aptarnavimas
  lv: iekārtu apkope, tehniskā apkope, apkope, tehniskā uzturēšana, apkopju
  mt: manutenzjoni tat-tagħmir, manutenzjoni, servicing
  nl: machineonderhoud, industrieel onderhoud, technisch onderhoud, onderhoud, onderhoudsdienst
  pl: utrzymanie ruchu, konserwacja maszyn, serwis maszyn, konserwacja, przegląd maszyn, konserwować
  pt: manutenção industrial, manutenção de equipamentos, manutenção, manutenções
  ro: mentenanță, întreținerea echipamentelor, ?întreținere, întreținere utilaje, mentenanță industrială
  sk: údržba strojov, údržba zariadení, údržba, ?servis
  sl: vzdrževanje strojev, vzdrževanje opreme, vzdrževanje, ?servis
  sv: maskinunderhåll, industriellt underhåll, driftunderhåll, underhåll
  see: predictive maintenance, repair, spare part
  see cs: údržbář
  see el: συντηρητής
  see es: mantenedor, GMAO
  see fr: GMAO, mainteneur, technicien de maintenance
  see hr: serviser
  see hu: karbantartó
  see it: manutentore
  see pt: técnico de manutenção
  see sk: údržbár
  see sl: vzdrževalec, vzdrževalca

predictive maintenance:
  bg: предиктивна поддръжка, прогнозна поддръжка
  cs: prediktivní údržba
  da: prædiktiv vedligeholdelse, forudsigende vedligeholdelse
  de: vorausschauende Wartung, vorausschauende Instandhaltung, Predictive Maintenance
  el: προγνωστική συντήρηση
  en: predictive maintenance
  es: mantenimiento predictivo
  et: ennustav hooldus
  fi: ennakoiva kunnossapito, ennakoiva huolto
  fr: maintenance prédictive
  ga: cothabháil thuarthach
  hr: prediktivno održavanje
  hu: prediktív karbantartás
  it: manutenzione predittiva
  lt: nuspėjamoji priežiūra, prognozuojamoji priežiūra
  lv: prognozējošā apkope, paredzošā apkope
  mt: manutenzjoni predittiva
  nl: voorspellend onderhoud
  pl: konserwacja predykcyjna, predykcyjne utrzymanie ruchu
  pt: manutenção preditiva
  ro: mentenanță predictivă
  sk: prediktívna údržba
  sl: prediktivno vzdrževanje, napovedno vzdrževanje
  sv: prediktivt underhåll
  see: maintenance, condition monitoring, anomaly detection, preventive maintenance, machine failure, vibration analysis, production downtime
  broader: maintenance

preventive maintenance:
  bg: превантивна поддръжка
  cs: preventivní údržba
  da: forebyggende vedligeholdelse
  de: vorbeugende Instandhaltung, vorbeugende Wartung
  el: προληπτική συντήρηση
  en: preventive maintenance
  es: mantenimiento preventivo
  et: ennetav hooldus
  fi: ehkäisevä kunnossapito
  fr: maintenance préventive
  ga: cothabháil choisctheach
  hr: preventivno održavanje
  hu: megelőző karbantartás
  it: manutenzione preventiva
  lt: prevencinė priežiūra
  lv: profilaktiskā apkope
  mt: manutenzjoni preventiva
  nl: preventief onderhoud
  pl: konserwacja zapobiegawcza
  pt: manutenção preventiva
  ro: mentenanță preventivă
  sk: preventívna údržba
  sl: preventivno vzdrževanje
  sv: förebyggande underhåll
  see: predictive maintenance, maintenance
  broader: maintenance

condition monitoring:
  bg: мониторинг на състоянието
  cs: monitorování stavu strojů
  da: tilstandsovervågning
  de: Zustandsüberwachung, Condition Monitoring
  el: παρακολούθηση κατάστασης εξοπλισμού
  en: condition monitoring
  es: monitorización de condición, monitorización del estado
  et: seisukorra seire
  fi: kunnonvalvonta
  fr: surveillance d'état
  ga: monatóireacht riochta
  hr: nadzor stanja strojeva
  hu: állapotfelügyelet, állapotfelügyeleti
  it: monitoraggio delle condizioni
  lt: įrenginių būklės stebėsena
  lv: iekārtu stāvokļa uzraudzība
  mt: monitoraġġ tal-kundizzjoni
  nl: conditiebewaking, toestandsbewaking
  pl: monitorowanie stanu maszyn
  pt: monitorização de condição
  ro: monitorizarea stării
  sk: monitorovanie stavu strojov
  sl: spremljanje stanja strojev, nadzor stanja
  sv: tillståndsövervakning
  see: predictive maintenance, machine data, vibration analysis, machine failure

vibration analysis:
  bg: вибродиагностика
  cs: vibrodiagnostika
  da: vibrationsanalyse
  de: Schwingungsanalyse
  el: ανάλυση κραδασμών
  en: vibration analysis
  es: análisis de vibraciones
  et: vibratsiooniseire
  fi: värähtelymittaus, värähtelymittauksen
  fr: surveillance vibratoire, analyse vibratoire
  ga: anailís creatha
  hr: vibrodijagnostika
  hu: rezgésdiagnosztika, rezgésdiagnosztikai
  it: analisi vibrazionale
  lt: vibracijos analizė
  lv: vibrāciju analīze
  mt: analiżi tal-vibrazzjoni
  nl: trillingsanalyse
  pl: diagnostyka drganiowa
  pt: análise de vibrações
  ro: analiza vibrațiilor
  sk: vibrodiagnostika
  sl: analiza vibracij
  sv: vibrationsanalys
  see: condition monitoring, vibration sensor, predictive maintenance
  broader: condition monitoring

repair:
  bg: ремонт, поправка, ремонтирам, поправям
  cs: oprava, opravna, opravit, opravář, spravit, opraven
  da: reparation, reparatør, reparere, fikse
  de: Reparatur, Reparaturdienst, reparieren
  el: επισκευή, επισκευές, επισκευάζω, service επισκευή, επιδιόρθωση
  en: repair, repair shop, repairs, ?fix, mend
  es: reparación, taller de reparación, arreglar, reparar, reparaciones
  et: remont, parandus, parandama, remontima, remonditööd, remondi
  fi: korjaus, korjaaminen, korjata, korjaukset, korjaamo, korjaamisen
  fr: réparation, dépannage
  ga: deisiú, deisiúchán, deisigh, deisiúcháin, deisitheoir, deisithe, deisitheoirí
  hr: popravak, popraviti, popravci, servisiranje
  hu: javítás, megjavítani, szerviz, javítani
  it: riparazione, aggiustare
  lt: taisymas, remontas, taisyti, taisykla
  lv: remonts, labošana, labot, remontēt, remontdarbi, salabot
  mt: tiswija, tiswijiet, issewwi, isewwi
  nl: reparatie, herstelling, reparateur, repareren
  pl: naprawa, punkt napraw, naprawiać, naprawić, ?serwis, serwis napraw
  pt: reparação, conserto, arranjar, reparações, reparar
  ro: reparație, reparații
  sk: oprava, opravovňa, opraviť, opravár
  sl: popravilo, popraviti, serviser, servisiranje
  sv: reparation, reparera, lagning, reparatör, ?laga
  see: maintenance, spare part, car repair, repair cafe
  see da: i stykker, ødelagt
  see de: kaputt
  see fi: rikki
  see hu: szerelő, elromlott
  see nl: kapot
  see sv: trasig

spare part:
  bg: резервна част, резервни части
  cs: náhradní díl, náhradní díly, náhradní součástka, náhradních součástek
  da: reservedel
  de: Ersatzteil, Ersatzteile
  el: ανταλλακτικό, ανταλλακτικά
  en: spare part, replacement part, ?spares
  es: pieza de repuesto, recambio, repuesto, piezas de recambio
  et: varuosa, varuosad, tagavaraosa
  fi: varaosa
  fr: pièce de rechange, pièce détachée
  ga: páirt bhreise, páirt spártha
  hr: rezervni dio, rezervni dijelovi
  hu: pótalkatrész
  it: pezzo di ricambio, ricambio, parti di ricambio
  lt: atsarginė dalis, atsarginės dalys
  lv: rezerves daļa, rezerves daļas
  mt: parti ta' riżerva, spare parts
  nl: reserveonderdeel, vervangingsonderdeel, wisselstuk
  pl: część zamienna, części zamienne, części zapasowe
  pt: peça sobressalente, peça de substituição, peças de reposição, sobresselentes
  ro: piesă de schimb, piese de schimb
  sk: náhradný diel, náhradné diely, náhradná súčiastka, náhradných súčiastok
  sl: rezervni del, nadomestni del
  sv: reservdel
  see: repair, maintenance, component
  see bg: части, резервна
  see el: ανταλλακτικών κατάστημα, κομμάτια
  see hr: dijelovi, rezervni
  see hu: alkatrészellátás
  see lt: dalys
  see mt: partijiet
  see sk: diely

component:
  bg: компонент, детайл, машинна част
  cs: součástka, díl, strojní součást, komponent, součástek
  da: komponent, maskindel, ?del
  de: Bauteil, Komponente, Einzelteil
  el: εξάρτημα, μηχανολογικό εξάρτημα
  en: component, machine part, ?parts
  es: componente, pieza mecánica, ?pieza
  et: komponent, masinaosa, detail, detailid, komponendid
  fi: komponentti, koneenosa, ?osa
  fr: composant, pièce mécanique
  ga: comhpháirt, comhchodanna
  hr: komponenta, strojni dio, strojni dijelovi
  hu: alkatrész, gépalkatrész, komponens
  it: componente, parte meccanica, componentistica
  lt: komponentas, mašinų detalė
  lv: sastāvdaļa, detaļa, mašīnu daļa
  mt: komponent, parti ta' magna
  nl: onderdeel, component
  pl: podzespół, część maszyny, komponent
  pt: componente, peça mecânica, ?peça
  ro: componentă, piesă mecanică, componente mecanice
  sk: súčiastka, komponent, diel stroja, súčiastok
  sl: sestavni del, komponenta
  sv: komponent, maskindel, ?delar
  see: product, spare part, supplier, bill of materials
  see el: ρουλεμάν, βίδες
  see et: laager, kruvid
  see lt: guoliai, varžtai
  see lv: gultņi, skrūves

bill of materials:
  bg: спецификация на материалите
  cs: kusovník
  da: stykliste
  de: Stückliste
  el: κατάλογος υλικών
  en: bill of materials, BOM
  es: lista de materiales
  et: materjalide loend
  fi: osaluettelo
  fr: nomenclature produit
  ga: bille ábhar
  hr: sastavnica
  hu: darabjegyzék
  it: distinta base
  lt: medžiagų žiniaraštis
  lv: materiālu saraksts
  mt: lista tal-materjali
  nl: stuklijst
  pl: zestawienie materiałowe
  pt: lista de materiais
  ro: listă de materiale
  sk: kusovník
  sl: kosovnica
  sv: stycklista
  see: component, production planning

quality control:
  bg: контрол на качеството
  cs: kontrola kvality
  da: kvalitetskontrol
  de: Qualitätskontrolle, Qualitätsprüfung
  el: ποιοτικός έλεγχος, έλεγχος ποιότητας
  en: quality control, product inspection, QC, quality inspection
  es: control de calidad
  et: kvaliteedikontroll
  fi: laadunvalvonta
  fr: contrôle qualité
  ga: rialú cáilíochta
  hr: kontrola kvalitete
  hu: minőségellenőrzés
  it: controllo qualità
  lt: kokybės kontrolė
  lv: kvalitātes kontrole
  mt: kontroll tal-kwalità, quality control
  nl: kwaliteitscontrole
  pl: kontrola jakości
  pt: controlo de qualidade
  ro: controlul calității
  sk: kontrola kvality
  sl: nadzor kakovosti, kontrola kakovosti
  sv: kvalitetskontroll
  see: quality management, quality assurance, manufacturing, product safety, certification, computer vision
  broader: quality assurance
  see bg: качество
  see cs: kvalita, jakost, kvalitář
  see de: Prüfprotokoll
  see el: QA
  see et: kvaliteet, kvaliteedijuht, kvaliteedi
  see fi: laatu, laadun
  see fr: qualiticien
  see ga: cáilíocht táirgí
  see hr: kvaliteta, kontrolor kvalitete
  see hu: minőségellenőr
  see lt: kokybė
  see lv: kvalitāte
  see mt: kwalità
  see pl: kontroler jakości
  see sk: kvalita, kvalitár
  see sl: kakovost, kontrolor kakovosti

quality management:
  bg: управление на качеството
  cs: řízení jakosti, řízení kvality
  da: kvalitetsstyring, kvalitetsledelse
  de: Qualitätsmanagement, QM
  el: διαχείριση ποιότητας
  en: quality management
  es: gestión de la calidad
  et: kvaliteedijuhtimine, kvaliteedijuhtimise
  fi: laadunhallinta, laatujärjestelmä
  fr: management de la qualité
  ga: bainistíocht cáilíochta
  hr: upravljanje kvalitetom
  hu: minőségirányítás
  it: gestione della qualità
  lt: kokybės valdymas
  lv: kvalitātes vadība
  mt: ġestjoni tal-kwalità
  nl: kwaliteitszorg, kwaliteitsmanagement
  pl: zarządzanie jakością
  pt: gestão da qualidade, sistema de gestão da qualidade
  ro: managementul calității
  sk: riadenie kvality, manažérstvo kvality
  sl: vodenje kakovosti
  sv: kvalitetsledning, kvalitetsarbete, kvalitetsledningssystem
  see: quality control, ISO 9001, quality assurance

quality assurance:
  bg: осигуряване на качеството
  cs: zajištění kvality
  da: kvalitetssikring
  de: Qualitätssicherung
  el: διασφάλιση ποιότητας
  en: quality assurance
  es: aseguramiento de la calidad
  et: kvaliteedi tagamine
  fi: laadunvarmistus, laadunvarmistuksen
  fr: assurance qualité
  ga: dearbhú cáilíochta
  hr: osiguranje kvalitete
  hu: minőségbiztosítás
  it: assicurazione qualità
  lt: kokybės užtikrinimas
  lv: kvalitātes nodrošināšana
  mt: assigurazzjoni tal-kwalità
  nl: kwaliteitsborging
  pl: zapewnienie jakości
  pt: garantia da qualidade
  ro: asigurarea calității
  sk: zabezpečenie kvality
  sl: zagotavljanje kakovosti
  sv: kvalitetssäkring
  see: quality control, quality management
  broader: quality management

product:
  bg: продукт, изделие, стока, изделия, артикул
  cs: výrobek, produkt, zboží, výrobky, artikl
  da: produkt, vare, artikel, artikler
  de: Produkt, ?Ware, ?Artikel, Erzeugnis, ?Güter
  el: προϊόν, προϊόντα, εμπόρευμα
  en: product, goods, merchandise, products, ?item
  es: producto, mercancía, productos, ?artículo
  et: toode, kaup, kaubad
  fi: tuote, tavara, hyödyke, artikkeli, tuotteet
  fr: produit, marchandise, ?article
  ga: táirge, earraí, táirgí, earra
  hr: proizvod, roba, artikl
  hu: termék, áru, termékek, cikk, árucikk
  it: prodotto, ?merce, ?articolo, merci
  lt: produktas, gaminys, prekė
  lv: produkts, prece, izstrādājums
  mt: prodott, oġġett, merkanzija tal-ħanut
  nl: product, goederen, ?artikel, ?waren
  pl: produkt, wyrób, towar
  pt: produto, mercadoria, produtos, ?artigo
  ro: produs, marfă, produse, mărfuri, ?articol
  sk: výrobok, produkt, tovar, výrobky
  sl: izdelek, proizvod, blago, izdelki, artikel, produkt
  sv: produkt, vara, artikel, artiklar
  see: product catalogue, product safety, component
  see da: varenummer, varenumre
  see de: Artikelnummer
  see el: είδος προϊόντος

product catalogue:
  bg: продуктов каталог
  cs: katalog výrobků, katalog produktů
  da: produktkatalog, varekatalog
  de: Produktkatalog, Produktdatenbank
  el: κατάλογος προϊόντων
  en: product catalogue
  es: catálogo de productos
  et: tootekataloog
  fi: tuoteluettelo
  fr: catalogue de produits
  ga: catalóg táirgí
  hr: katalog proizvoda
  hu: termékkatalógus
  it: catalogo prodotti
  lt: produktų katalogas, prekių katalogas
  lv: produktu katalogs, preču katalogs
  mt: katalogu tal-prodotti
  nl: productcatalogus
  pl: katalog produktów
  pt: catálogo de produtos
  ro: catalog de produse, cataloage de produse
  sk: katalóg výrobkov, katalóg produktov
  sl: katalog izdelkov
  sv: produktkatalog
  see: product, barcode, online shop, product data, product information management

product data:
  bg: данни за продукти
  cs: produktová data
  da: produktdata
  de: Produktdaten, Artikelstammdaten
  el: δεδομένα προϊόντων
  en: product data, product information
  es: datos de producto, información de producto, ficha de producto, datos de productos
  et: tooteandmed
  fi: tuotetiedot, tuotedata
  fr: données produit, fiche produit, données produits
  ga: sonraí táirge, sonraí táirgí
  hr: podaci o proizvodima
  hu: termékadatok
  it: dati di prodotto, scheda prodotto
  lt: gaminio duomenys, produktų duomenys
  lv: produktu dati
  mt: data tal-prodotti
  nl: productgegevens, artikelgegevens
  pl: dane produktowe, karta produktu
  pt: dados de produto, ficha de produto, dados de produtos
  ro: date despre produse, fișă de produs
  sk: produktové údaje
  sl: podatki o izdelkih
  sv: produktdata, artikeldata
  see: product catalogue, product information management, product lifecycle management, GTIN

digital product passport:
  bg: цифров продуктов паспорт
  cs: digitální pas výrobku, digitální produktový pas
  da: digitalt produktpas
  de: digitaler Produktpass, DPP
  el: ψηφιακό διαβατήριο προϊόντος
  en: digital product passport, DPP
  es: pasaporte digital de producto
  et: digitaalne tootepass
  fi: digitaalinen tuotepassi
  fr: passeport numérique de produit, passeport produit numérique
  ga: pas digiteach táirge
  hr: digitalna putovnica proizvoda
  hu: digitális termékútlevél
  it: passaporto digitale di prodotto, passaporto digitale del prodotto
  lt: skaitmeninis gaminio pasas, skaitmeninis produkto pasas
  lv: digitālā produkta pase, digitālā ražojuma pase
  mt: passaport diġitali tal-prodott
  nl: digitaal productpaspoort
  pl: cyfrowy paszport produktu
  pt: passaporte digital do produto
  ro: pașaport digital al produsului
  sk: digitálny pas výrobku, digitálny produktový pas
  sl: digitalni potni list izdelka
  sv: digitalt produktpass
  see: product, traceability, circular economy, battery passport

battery passport:
  bg: паспорт на батерията
  cs: pas baterie
  da: batteripas
  de: Batteriepass
  el: διαβατήριο μπαταρίας
  en: battery passport
  es: pasaporte de baterías
  et: akupass
  fi: akkupassi
  fr: passeport batterie
  ga: pas ceallra
  hr: putovnica za baterije
  hu: akkumulátor-útlevél
  it: passaporto della batteria
  lt: baterijos pasas
  lv: baterijas pase
  mt: passaport tal-batterija
  nl: batterijpaspoort
  pl: paszport baterii
  pt: passaporte de bateria
  ro: pașaportul bateriei
  sk: pas batérie
  sl: potni list baterije
  sv: batteripass
  see: digital product passport, battery
  broader: digital product passport

traceability:
  bg: проследимост
  cs: sledovatelnost, dohledatelnost
  da: sporbarhed
  de: Rückverfolgbarkeit, Chargenverfolgung
  el: ιχνηλασιμότητα
  en: traceability, provenance tracking, batch tracking
  es: trazabilidad
  et: jälgitavus, päritolu jälgimine
  fi: jäljitettävyys, jäljittää, jäljitettävyyden
  fr: traçabilité
  ga: inrianaitheacht
  hr: sljedivost
  hu: nyomonkövethetőség, nyomon követhető
  it: tracciabilità, rintracciabilità
  lt: atsekamumas
  lv: izsekojamība
  mt: traċċabbiltà
  nl: traceerbaarheid
  pl: identyfikowalność, śledzenie pochodzenia
  pt: rastreabilidade, rastreamento de produtos
  ro: trasabilitate
  sk: vysledovateľnosť, sledovateľnosť
  sl: sledljivost
  sv: spårbarhet, spåra produkter
  see: supply chain, digital product passport, barcode, product origin
  see fi: alkuperä

supply chain:
  bg: верига за доставки, верига на доставките
  cs: dodavatelský řetězec, dodavatelské řetězce
  da: forsyningskæde, leverandørkæde, supply chain
  de: Lieferkette, Supply Chain
  el: εφοδιαστική αλυσίδα, αλυσίδα εφοδιασμού, προμηθευτική αλυσίδα, supply chain
  en: supply chain, logistics chain, SCM
  es: cadena de suministro, supply chain, cadena logística
  et: tarneahel, tarneahelad, supply chain
  fi: toimitusketju, hankintaketju, supply chain
  fr: chaîne d'approvisionnement, chaîne logistique, supply-chain, filière d'approvisionnement
  ga: slabhra soláthair
  hr: lanac opskrbe, opskrbni lanac, lanci opskrbe, dobavni lanac
  hu: ellátási lánc, beszállítói lánc, supply chain, szállítói lánc
  it: catena di fornitura, filiera, catena di approvvigionamento, supply chain, filiere
  lt: tiekimo grandinė, supply chain
  lv: piegādes ķēde, supply chain, piegādes ķēžu
  mt: katina tal-provvista, ktajjen tal-provvista, supply chain
  nl: toeleveringsketen, bevoorradingsketen, supply chain, toeleveringsketens, aanvoerketen
  pl: łańcuch dostaw
  pt: cadeia de abastecimento, cadeia de fornecimento, cadeia logística, supply chain, cadeia de suprimentos
  ro: lanț de aprovizionare, lanțuri de aprovizionare, supply chain, lanț logistic
  sk: dodávateľský reťazec
  sl: dobavna veriga, oskrbovalna veriga
  sv: leveranskedja, försörjningskedja, supply chain
  see: supplier, logistics, traceability, supply chain due diligence, value chain, supply shortage
  see nl: keten
  see sv: varuförsörjning

value chain:
  bg: верига на стойността
  cs: hodnotový řetězec
  da: værdikæde
  de: Wertschöpfungskette
  el: αλυσίδα αξίας
  en: value chain
  es: cadena de valor
  et: väärtusahel
  fi: arvoketju
  fr: chaîne de valeur
  ga: slabhra luacha
  hr: lanac vrijednosti
  hu: értéklánc
  it: catena del valore
  lt: vertės grandinė
  lv: vērtības ķēde, vērtības ķēžu
  mt: katina tal-valur
  nl: waardeketen
  pl: łańcuch wartości
  pt: cadeia de valor
  ro: lanț valoric
  sk: hodnotový reťazec
  sl: vrednostna veriga
  sv: värdekedja
  see: supply chain

supply chain due diligence:
  bg: надлежна проверка на веригата на доставки, дължима грижа за устойчивост
  cs: náležitá péče v dodavatelském řetězci
  da: due diligence i forsyningskæden, leverandøransvar
  de: Lieferkettengesetz, ?Sorgfaltspflichten
  el: δέουσα επιμέλεια εφοδιαστικής αλυσίδας
  en: supply chain due diligence
  es: diligencia debida en la cadena de suministro
  et: tarneahela hoolsuskohustus
  fi: yritysvastuu toimitusketjussa
  fr: devoir de vigilance
  ga: dícheall cuí slabhra soláthair
  hr: dužna pažnja u lancu opskrbe
  hu: ellátási lánc átvilágítás, kellő gondosság
  it: dovuta diligenza nella catena di fornitura
  lt: tiekimo grandinės išsamus patikrinimas
  lv: piegādes ķēdes pienācīga rūpība
  mt: diliġenza dovuta fil-katina tal-provvista
  nl: ketenzorgplicht, zorgvuldigheidsplicht
  pl: należyta staranność w łańcuchu dostaw
  pt: dever de diligência na cadeia de abastecimento
  ro: diligență necesară în lanțul de aprovizionare
  sk: náležitá starostlivosť v dodávateľskom reťazci
  sl: skrbni pregled dobavne verige
  sv: tillbörlig aktsamhet i leveranskedjan
  see: supply chain, fundamental rights
  see de: LkSG
  see en: responsible sourcing, CSDDD
  see es: abastecimiento responsable
  see fi: vastuullinen hankinta
  see fr: achats responsables
  see it: approvvigionamento responsabile
  see lt: atsakingas tiekimas
  see nl: verantwoorde inkoop
  see pt: compras responsáveis
  see sv: ansvarsfulla inköp

supplier:
  bg: доставчик, снабдител, доставчици
  cs: dodavatel, subdodavatel, dodavatelský
  da: leverandør, underleverandør
  de: Lieferant, Zulieferer, Zulieferbetrieb
  el: προμηθευτής, προμηθεύτρια
  en: supplier, vendor
  es: proveedor, suministrador
  et: tarnija
  fi: tavarantoimittaja, ?toimittaja
  fr: fournisseur, fournisseur industriel
  ga: soláthraí, soláthróir, soláthraithe, soláthróirí, soláthróra
  hr: dobavljač, isporučitelj
  hu: beszállító, szállító
  it: fornitore, subfornitore
  lt: tiekėjas
  lv: piegādātājs
  mt: fornitur, supplier
  nl: leverancier, toeleverancier
  pl: dostawca, poddostawca
  pt: fornecedor
  ro: furnizor
  sk: dodávateľ, subdodávateľ, dodávateľský
  sl: dobavitelj
  sv: leverantör, underleverantör, leverantörer, underleverantörer
  see: supply chain, purchasing, subcontractor
  see fi: alihankinta
  see hr: kooperant
  see it: terzista
  see pl: kooperant, kooperanci
  see sl: kooperant

purchasing:
  bg: снабдяване, отдел покупки, покупки за фирмата
  cs: podnikový nákup, zásobování, nákup materiálu
  da: indkøb, indkøbsafdeling
  de: Einkauf, Einkaufsabteilung
  el: προμήθειες, τμήμα προμηθειών, αγορές επιχείρησης, procurement
  en: purchasing, sourcing, buying department, procurement department
  es: compras de empresa, aprovisionamiento, departamento de compras
  et: sisseost, ostujuhtimine, hankimine, sisseostu, ostujuhtimise
  fi: yrityksen hankinnat, osto-osasto
  fr: achats d'entreprise, approvisionnement
  ga: ceannach corparáideach
  hr: nabava, nabavni
  hu: beszerzés, beszerezni
  it: approvvigionamento, ufficio acquisti, procurement
  lt: įmonės pirkimai, tiekimas, pirkimų skyrius
  lv: uzņēmuma iepirkumi, apgāde, iepirkumu daļa, apgāžu
  mt: akkwist, procurement, xiri tal-kumpanija
  nl: inkoop, bedrijfsinkoop, aankoopdienst
  pl: zaopatrzenie, dział zakupów, zakupy firmowe
  pt: aprovisionamento, compras empresariais, departamento de compras
  ro: aprovizionare, achiziții firmă, departament achiziții
  sk: podnikový nákup, zásobovanie
  sl: nabava, nabavni
  sv: företagsinköp, inköpsavdelning, köpa in
  see: supplier, public procurement, to buy, purchase order, central purchasing body
  see cs: nákupčí
  see es: comprador profesional
  see et: sisseostja, ostujuht
  see fi: hankintapäällikkö
  see fr: acheteur professionnel, e-achat
  see hr: nabavljač
  see hu: beszerző
  see it: buyer
  see lt: pirkimų vadybininkas
  see lv: iepirkumu speciālists
  see nl: inkoper
  see pl: kupiec
  see sk: nákupca
  see sl: nabavnik
  see sv: inköpschef

purchase order:
  bg: поръчка за покупка
  cs: nákupní objednávka
  da: indkøbsordre
  de: Einkaufsbestellung
  el: εντολή αγοράς
  en: purchase order
  es: orden de compra
  et: ostutellimus
  fi: ostotilaus, ostotilauksen, ostomääräys
  fr: bon de commande
  ga: ordú ceannaigh
  hr: narudžbenica
  hu: megrendelőlap
  it: ordine di acquisto
  lt: pirkimo užsakymas
  lv: pirkuma pasūtījums
  mt: ordni tax-xiri
  nl: inkooporder
  pl: zamówienie zakupu
  pt: ordem de compra, ordens de compra
  ro: comandă de achiziție, comenzi de achiziție
  sk: nákupná objednávka
  sl: naročilnica
  sv: inköpsorder
  see: purchasing, order
  broader: order

inventory:
  bg: складови наличности, стокови запаси
  cs: zásoby, skladové zásoby
  da: varebeholdning, lagerbeholdning, lagerstatus, lager, lagerantal, lagerføring
  de: Lagerbestand, Bestand, Vorräte, auf Lager, Warenbestand, ?Lager
  el: απόθεμα, αποθέματα, αποθέματα αποθήκης, stock, στοκ
  en: inventory, stock level, ?stocks, ?stock
  es: existencias, nivel de stock, stock, inventario, gestión de inventario, control de stock
  et: laoseis, laovaru, laojääk, kaubavaru, varud
  fi: varastosaldo, varastotilanne, varastotuotteet, varastotilanteen
  fr: stock de marchandises, état des stocks, ?inventaire, stocks, gestion des stocks
  ga: fardal, stoc earraí
  hr: zalihe, stanje skladišta
  hu: készlet, raktárkészlet, készletek, raktári készlet, raktárkészletek
  it: giacenza, scorte di magazzino, inventario, scorte, gestione scorte
  lt: atsargos, prekių likutis, sandėlio likučiai, prekių likučio
  lv: krājumi, preču atlikumi
  mt: inventarju, stokk, ħażniet, stock
  nl: voorraad, voorraadniveau, magazijnvoorraad, stock, voorraadbeheer
  pl: stan magazynowy, zapasy
  pt: inventário, existências, ?stock, stocks, estoque, gestão de stocks
  ro: inventar, stocuri de marfă, ?stocuri, ?stoc, gestiune stocuri
  sk: zásoby, skladové zásoby
  sl: zaloge, stanje zalog
  sv: lagersaldo, lagerstatus, lagerartiklar, ?lager, lagerhållning
  see: warehouse, inventory software, stocktaking, purchasing, product
  see bg: инвентар
  see da: lagervarer
  see it: gestione magazzino scorte
  see lt: inventorius
  see nl: inventaris

stocktaking:
  bg: инвентаризация, ревизия на склад
  cs: inventura
  da: lageroptælling
  de: Inventur
  el: απογραφή αποθεμάτων
  en: stocktaking
  es: recuento de inventario
  et: inventuur
  fi: inventaario, inventointi
  fr: inventaire physique
  ga: stocáireamh
  hr: inventura, popis robe
  hu: leltár, leltározás
  it: inventario fisico
  lt: inventorizacija
  lv: inventarizācija
  mt: stocktaking
  nl: inventarisatie
  pl: inwentaryzacja, remanent
  pt: inventariação
  ro: inventariere
  sk: inventúra
  sl: inventura, popis zalog
  sv: inventering
  see: inventory, inventory software

asset management:
  bg: управление на дълготрайни активи, управление на съоръжения
  cs: správa majetku
  da: anlægsforvaltning, aktivstyring
  de: Anlagenmanagement, Anlagenverwaltung
  el: διαχείριση παγίων, διαχείριση εξοπλισμού
  en: physical asset management, ?asset management
  es: gestión de activos físicos, gestión de equipos
  et: varahaldus
  fi: omaisuudenhallinta
  fr: gestion des équipements, gestion du patrimoine technique
  ga: bainistíocht sócmhainní fisiceacha
  hr: upravljanje imovinom
  hu: eszközgazdálkodás
  it: gestione degli asset, gestione attrezzature
  lt: turto valdymas
  lv: aktīvu pārvaldība
  mt: ġestjoni tal-assi fiżiċi
  nl: assetbeheer, assetmanagement, materieelbeheer
  pl: zarządzanie majątkiem
  pt: gestão de ativos físicos, gestão de equipamentos
  ro: gestiunea activelor
  sk: správa majetku
  sl: upravljanje sredstev
  sv: anläggningsförvaltning
  see: maintenance, facility management, asset tracking, fixed assets
  see cs: evidence majetku, majetek firmy
  see de: Verwaltungsschale
  see en: equipment register
  see et: seadmete register
  see fi: laiterekisteri
  see hr: evidencija opreme
  see hu: eszköznyilvántartás
  see it: registro cespiti
  see lt: įrangos apskaita
  see lv: iekārtu uzskaite, iekārtu uzskaišu
  see pl: ewidencja środków trwałych, majątek firmy
  see ro: evidența echipamentelor
  see sk: evidencia majetku, majetok firmy
  see sl: evidenca opreme, premoženje podjetja
  see sv: utrustningsregister

engineering:
  bg: инженерство, инженерингови услуги, инженерен, инженерни
  cs: inženýrství
  da: ingeniørarbejde
  de: Ingenieurwesen, Engineering, Ingenieurwissenschaften
  el: ?μηχανική
  en: engineering, engineering services
  es: ingeniería
  et: insenertehnika
  fi: insinööritieteet
  fr: ingénierie, ingénierie industrielle
  ga: innealtóireacht
  hr: inženjerstvo, inženjering
  hu: mérnöki szolgáltatás
  it: ingegneria
  lt: inžinerija, inžinerinis
  lv: inženierija, inženiertehnisks
  mt: inġinerija
  nl: techniek, engineering
  pl: inżynieria, inżynieryjny
  pt: engenharia
  ro: inginerie
  sk: inžinierstvo
  sl: inženiring, inženirstvo
  sv: ingenjörskonst
  see: product development, engineer, civil engineering, engineering office, computer-aided design
  see bg: проектант
  see cs: konstruktér, projektant
  see da: rådgivende ingeniør
  see de: Konstruktion
  see el: μελετητής, μηχανολόγος
  see et: projekteerimine, projekteerija, projekteerimise
  see fi: konetekniikka
  see hr: projektant
  see lt: projektavimas
  see lv: projektēšana
  see pl: konstruktor
  see sk: konštruktér, projektant
  see sl: projektant, konstruktor
  see sv: konstruktör

engineering office:
  bg: инженерно бюро
  cs: projekční kancelář
  da: rådgivende ingeniørfirma, ingeniørfirma
  de: Ingenieurbüro, Konstruktionsbüro
  el: τεχνικό γραφείο
  en: engineering office, engineering firm
  es: oficina técnica
  et: projekteerimisbüroo, inseneribüroo
  fi: insinööritoimisto, suunnittelutoimisto
  fr: bureau d'études
  ga: gnólacht innealtóireachta
  hr: projektni ured
  hu: mérnökiroda, mérnöki iroda, tervezőiroda
  it: studio di ingegneria
  lt: inžinerijos biuras
  lv: inženieru birojs
  mt: ditta tal-inġinerija
  nl: ingenieursbureau, technisch bureau
  pl: biuro projektowe
  pt: gabinete de engenharia
  ro: birou de proiectare
  sk: projekčná kancelária
  sl: projektivni biro
  sv: teknikkonsult, teknisk konsult
  see: engineering, engineer

product development:
  bg: разработване на продукти
  cs: vývoj výrobků, vývoj produktu
  da: produktudvikling
  de: Produktentwicklung
  el: ανάπτυξη προϊόντων
  en: product development
  es: desarrollo de producto
  et: tootearendus
  fi: tuotekehitys, tuotekehityksen
  fr: développement produit
  ga: forbairt táirgí
  hr: razvoj proizvoda
  hu: termékfejlesztés
  it: sviluppo prodotto
  lt: produktų kūrimas
  lv: produktu izstrāde, produktu izstrāžu
  mt: żvilupp tal-prodott
  nl: productontwikkeling
  pl: rozwój produktu
  pt: desenvolvimento de produto
  ro: dezvoltare de produs
  sk: vývoj výrobkov, vývoj produktu
  sl: razvoj izdelkov
  sv: produktutveckling
  see: innovation, engineering, product design, prototype, product, product lifecycle management
  see cs: designér
  see et: tootearendaja
  see nl: productontwerper
  see sk: dizajnér výrobkov

product design:
  bg: продуктов дизайн, дизайн на продукт
  cs: průmyslový design
  da: industrielt design
  de: Produktdesign
  el: βιομηχανικός σχεδιασμός, σχεδιασμός προϊόντων
  en: product design
  es: diseño industrial, diseño de producto
  et: tootedisain
  fi: teollinen muotoilu
  fr: conception de produits, design industriel, design produit
  ga: dearadh táirgí
  hr: industrijski dizajn
  hu: terméktervezés
  it: design industriale, progettazione prodotto, design di prodotto
  lt: gaminių projektavimas, produkto dizainas
  lv: produktu dizains
  mt: disinn tal-prodott
  nl: productontwerp
  pl: wzornictwo przemysłowe, projektowanie produktu
  pt: design industrial, design de produto
  ro: design industrial, design de produs
  sk: priemyselný dizajn
  sl: industrijsko oblikovanje
  sv: industridesign
  see: product development, computer-aided design, prototype, product lifecycle management, registered design
  broader: product development

prototype:
  bg: прототип
  cs: prototyp
  da: prototype
  de: Prototyp
  el: πρωτότυπο προϊόντος
  en: prototype
  es: prototipo
  et: prototüüp, prototüübid
  fi: prototyyppi
  fr: prototype, prototypage
  ga: fréamhshamhail
  hr: prototip
  hu: prototípus
  it: prototipo
  lt: prototipas
  lv: prototips
  mt: prototip
  nl: prototype, prototypes
  pl: prototyp
  pt: protótipo
  ro: prototip, prototipuri
  sk: prototyp
  sl: prototip
  sv: prototyp
  see: product development, proof of concept, product design, product lifecycle management

product lifecycle management:
  bg: PLM, product lifecycle management
  cs: PLM, product lifecycle management
  da: PLM, product lifecycle management
  de: PLM, product lifecycle management
  el: PLM, product lifecycle management
  en: PLM, product lifecycle management
  es: PLM, product lifecycle management
  et: PLM, product lifecycle management
  fi: PLM, product lifecycle management
  fr: PLM, product lifecycle management
  ga: PLM, product lifecycle management
  hr: PLM, product lifecycle management
  hu: PLM, product lifecycle management
  it: PLM, product lifecycle management
  lt: PLM, product lifecycle management
  lv: PLM, product lifecycle management
  mt: PLM, product lifecycle management
  nl: PLM, product lifecycle management
  pl: PLM, product lifecycle management
  pt: PLM, product lifecycle management
  ro: PLM, product lifecycle management
  sk: PLM, product lifecycle management
  sl: PLM, product lifecycle management
  sv: PLM, product lifecycle management
  see: product development, product data, product design, prototype

3D printing:
  bg: 3D печат, триизмерен печат, адитивно производство, 3D принтиране
  cs: 3D tisk, aditivní výroba, tisk 3D
  da: 3D-print, additiv fremstilling, 3D-printing
  de: 3D-Druck, additive Fertigung
  el: τρισδιάστατη εκτύπωση, προσθετική κατασκευή, 3D printing, 3D εκτύπωση
  en: 3D printing, additive manufacturing
  es: impresión 3D, fabricación aditiva, imprimir en 3D
  et: 3D printimine, kihtlisandustootmine, 3D-print, 3D prindi teenus, kihtlisandustootmise
  fi: 3D-tulostus, ainetta lisäävä valmistus, 3D-tulostuksen
  fr: impression 3D, fabrication additive
  ga: priontáil 3D, priontáil 3T, déantúsaíocht bhreiseáin, clódóireacht 3T
  hr: 3D ispis, aditivna proizvodnja, 3D print, 3D printanje
  hu: 3D nyomtatás, additív gyártás
  it: stampa 3D, manifattura additiva
  lt: 3D spausdinimas, adityvioji gamyba, 3D spauda
  lv: 3D drukāšana, 3D druka, aditīvā ražošana, 3D printēšana
  mt: stampar 3D, manifattura addittiva, 3D printing
  nl: 3D-printen, additieve productie
  pl: druk 3D, wytwarzanie przyrostowe
  pt: impressão 3D, fabrico aditivo, imprimir em 3D
  ro: imprimare 3D, printare 3D, fabricație aditivă
  sk: 3D tlač, aditívna výroba
  sl: 3D tisk, aditivna proizvodnja, 3D print
  sv: 3D-utskrift, additiv tillverkning, 3D-printing
  see: manufacturing, computer-aided design, 3D printer, printing
  broader: manufacturing

3D printer:
  bg: 3D принтер
  cs: 3D tiskárna, 3D tiskáren
  da: 3D-printer
  de: 3D-Drucker
  el: 3D εκτυπωτής
  en: 3D printer
  es: impresora 3D
  et: 3D printer
  fi: 3D-tulostin, 3D-tulostimen
  fr: imprimante 3D
  ga: printéir 3T
  hr: 3D printer
  hu: 3D nyomtató
  it: stampante 3D
  lt: 3D spausdintuvas, 3D printeris
  lv: 3D printeris
  mt: 3D printer, printer 3D
  nl: 3D-printer
  pl: drukarka 3D
  pt: impressora 3D
  ro: imprimantă 3D
  sk: 3D tlačiareň
  sl: 3D tiskalnik
  sv: 3D-skrivare, 3D-printer
  see: 3D printing

material:
  bg: материал
  cs: materiál, materiálový
  da: materiale
  de: Werkstoff, Material, Materialien
  el: υλικά, υλικό κατασκευής
  en: material, materials
  es: material, materiales
  et: materjal, materjalid
  fi: materiaali
  fr: matériau, matériaux
  ga: ábhar déantúsaíochta, ábhair déantúsaíochta
  hr: materijal
  hu: anyagok
  it: materiale, materiali
  lt: medžiaga
  lv: materiāls
  mt: materjal
  nl: materiaal, materialen
  pl: materiał
  pt: material, materiais
  ro: material, materiale
  sk: materiál, materiálový
  sl: material, materiali
  sv: material
  see: raw material, metal, plastic, materials science
  see bg: свойства на материалите
  see cs: materiálové vlastnosti
  see da: materialeegenskaber
  see de: Werkstoffdaten
  see el: ιδιότητες υλικών
  see en: material properties
  see hu: anyagjellemzők, alapanyag
  see lt: medžiagų savybės
  see nl: materiaaleigenschappen
  see pl: właściwości materiałów
  see sk: materiálové vlastnosti
  see sv: materialegenskaper

materials science:
  bg: материалознание
  cs: materiálový výzkum
  da: materialevidenskab
  de: Materialforschung, Materialwissenschaft
  el: επιστήμη υλικών
  en: materials science
  es: ciencia de materiales
  et: materjaliteadus
  fi: materiaalitiede, materiaalitieteen
  fr: science des matériaux
  ga: eolaíocht na n-ábhar
  hr: znanost o materijalima
  hu: anyagtudomány
  it: scienza dei materiali
  lt: medžiagotyra
  lv: materiālzinātne
  mt: xjenza tal-materjali
  nl: materiaalkunde
  pl: materiałoznawstwo
  pt: ciência dos materiais
  ro: știința materialelor
  sk: náuka o materiáloch
  sl: znanost o materialih
  sv: materialvetenskap
  see: material, research

raw material:
  bg: суровина, суровини
  cs: surovina, suroviny, surovinový
  da: råstof, råmateriale, råvare
  de: Rohstoff, Rohstoffe
  el: πρώτη ύλη, πρώτες ύλες
  en: raw material, commodity
  es: materia prima, materias primas
  et: tooraine, toore, toormaterjal, toormaterjali
  fi: raaka-aine
  fr: matière première
  ga: amhábhar, amhábhair
  hr: sirovina, sirovine, sirovinski
  hu: nyersanyag
  it: materia prima, materie prime
  lt: žaliava, žaliavos
  lv: izejviela, izejvielas
  mt: materja prima
  nl: grondstof, grondstoffen
  pl: surowiec, surowce
  pt: matéria-prima, matérias primas
  ro: materie primă, materii prime
  sk: surovina, suroviny, surovinový
  sl: surovina, surovine
  sv: råvara, råmaterial
  see: mining, material, metal, critical raw materials, rare earths, lithium
  see fr: métaux rares

critical raw materials:
  bg: критични суровини
  cs: kritické suroviny
  da: kritiske råstoffer
  de: kritische Rohstoffe
  el: κρίσιμες πρώτες ύλες
  en: critical raw materials, critical minerals
  es: minerales críticos
  et: kriitilised toorained
  fi: kriittiset raaka-aineet
  fr: matières premières critiques
  ga: amhábhair chriticiúla
  hr: kritične sirovine
  hu: kritikus nyersanyagok
  it: minerali critici, materiali critici
  lt: svarbiausios žaliavos
  lv: kritiski svarīgās izejvielas
  mt: materja prima kritika
  nl: kritieke grondstoffen
  pl: surowce krytyczne
  pt: minerais críticos
  ro: materii prime critice
  sk: kritické suroviny
  sl: kritične surovine
  sv: kritiska råvaror
  see: raw material, rare earths, supply shortage, lithium
  broader: raw material

rare earths:
  bg: редкоземни елементи
  cs: vzácné zeminy
  da: sjældne jordarter
  de: seltene Erden
  el: σπάνιες γαίες
  en: rare earths
  es: tierras raras
  et: haruldased muldmetallid
  fi: harvinaiset maametallit
  fr: terres rares
  ga: tearc-chréanna
  hr: rijetki zemni elementi
  hu: ritkaföldfémek
  it: terre rare
  lt: retieji žemės elementai
  lv: retzemju metāli
  mt: materjali tal-art rari
  nl: zeldzame aardmetalen
  pl: metale ziem rzadkich
  pt: terras raras
  ro: pământuri rare
  sk: vzácne zeminy
  sl: redke zemlje
  sv: sällsynta jordartsmetaller
  see: raw material, critical raw materials, lithium
  broader: critical raw materials

lithium:
  bg: литий
  cs: lithium
  da: litium
  de: Lithium
  el: λίθιο
  en: lithium
  es: litio
  et: liitium
  fi: litium
  fr: lithium
  ga: litiam
  hr: litij
  hu: lítium
  it: litio
  lt: litis
  lv: litijs
  mt: litju
  nl: lithium
  pl: ?lit
  pt: lítio
  ro: litiu
  sk: lítium
  sl: litij
  sv: litium
  see: raw material, critical raw materials, battery, rare earths
  broader: critical raw materials

metal:
  bg: метал, метален
  cs: kov, kovový
  da: metal
  de: Metall
  el: μέταλλο, μεταλλικός
  en: metal
  es: metal
  et: metall, metallid
  fi: metalli
  fr: métal, métallique
  ga: miotal, miotail
  hr: metal, metalni
  hu: fém
  it: metallo
  lt: metalas
  lv: metāls
  mt: metall
  nl: metaal
  pl: metal
  pt: metal
  ro: metal
  sk: kov, kovový
  sl: kovina, kovinski
  sv: metall
  see: steel, metalworking, aluminium, copper, raw material, silver, gold, zinc
  see bg: цветни метали, мед и алуминий
  see cs: stříber
  see de: Metalllegierung
  see el: χρυσός και ασήμι
  see sv: legering

aluminium:
  bg: алуминий
  cs: hliník
  da: aluminium
  de: Aluminium
  el: αλουμίνιο
  en: aluminium
  es: aluminio
  et: alumiinium
  fi: alumiini
  fr: aluminium
  ga: alúmanam
  hr: aluminij
  hu: alumínium
  it: alluminio
  lt: aliuminis
  lv: alumīnijs
  mt: aluminju
  nl: aluminium
  pl: aluminium
  pt: alumínio
  ro: aluminiu
  sk: hliník
  sl: aluminij
  sv: aluminium
  see: metal, silver, copper, gold, zinc, scrap metal
  broader: metal

steel:
  bg: стомана, стоманен
  cs: ocel, ocelový
  da: stål
  de: Stahl
  el: χάλυβας, ατσάλι
  en: steel
  es: acero, aceros
  et: teras
  fi: teräs, teräksen
  fr: acier
  ga: cruach
  hr: čelik, čelični
  hu: acél
  it: acciaio
  lt: plienas
  lv: tērauds
  mt: azzar
  nl: staal
  pl: stal
  pt: aço, aços
  ro: oțel, oțeluri
  sk: oceľ, oceľový
  sl: jeklo, jeklen, jekel
  sv: stål
  see: metal, metalworking, iron, steel industry
  broader: metal
  see da: jernvarer
  see el: ανοξείδωτο
  see es: inoxidable
  see et: teraskonstruktsioon
  see fi: rautatuotteet
  see hu: acélszerkezet, acélszerkezetek
  see sk: U.S. Steel

iron:
  bg: желязо, железен
  cs: železo, železný
  da: jern
  de: Eisen
  el: σίδηρος, σίδερο
  en: iron
  es: hierro
  et: raud
  fi: rauta
  fr: ?fer
  ga: iarann, iarainn
  hr: željezo
  hu: vas
  it: ferro
  lt: geležis
  lv: dzelzs
  mt: ħadid
  nl: ijzer
  pl: żelazo, żelazny
  pt: ?ferro
  ro: fier
  sk: železo, železný
  sl: železo
  sv: järn
  see: steel, metal, iron ore, steel industry
  broader: metal

steel industry:
  bg: черна металургия
  cs: hutnictví, hutě, ocelárna
  da: stålværk, stålindustri
  de: Stahlwerk, Stahlindustrie
  el: χαλυβουργία
  en: steelworks, steel mill, steel industry
  es: siderurgia, acería, siderúrgico
  et: terasetööstus
  fi: terästeollisuus, terästehdas, terästeollisuuden
  fr: sidérurgie, aciérie
  ga: tionscal cruach
  hr: čeličana, željezara
  hu: acélipar, vasmű, vasművek
  it: siderurgia, acciaieria
  lt: plieno pramonė
  lv: tērauda rūpniecība
  mt: industrija tal-azzar
  nl: staalfabriek, staalindustrie
  pl: hutnictwo, huta
  pt: siderurgia
  ro: siderurgie, combinat siderurgic
  sk: hutníctvo, hutníctvo železa
  sl: jeklarna, železarna
  sv: stålverk, stålindustri, järnverk
  see: steel, industry, iron, metallurgy
  broader: industry

metalworking:
  bg: металообработка
  cs: kovovýroba
  da: metalbearbejdning
  de: Metallverarbeitung
  el: μηχανουργείο, μεταλλικές κατασκευές, κατεργασία μετάλλων
  en: metalworking, metal fabrication
  es: metalistería, transformación de metales
  et: metallitöötlus, metallitööd
  fi: metalliteollisuus
  fr: travail des métaux
  ga: miotalóireacht
  hr: metaloprerada
  hu: fémmegmunkálás
  it: metalmeccanica, carpenteria metallica, lavorazione dei metalli
  lt: metalo apdirbimas
  lv: metālapstrāde
  mt: xogħol tal-metall, xogħol tal-ħadid
  nl: metaalbewerking
  pl: obróbka metali
  pt: metalomecânica
  ro: prelucrarea metalelor, confecții metalice
  sk: kovospracovanie
  sl: kovinarstvo
  sv: metallbearbetning
  see: metal, steel, machine tool, welding, welder, foundry, blacksmith, locksmith
  see bg: леене
  see da: smedje
  see de: Blechbearbeitung, Schlosserei
  see en: sheet metal
  see es: cerrajería, calderería
  see fi: peltiseppä
  see fr: chaudronnerie, ferronnerie
  see lt: metalo gaminiai, metalo konstrukcijos
  see lv: metālizstrādājumi, metāla konstrukcijas
  see nl: metaalbewerker
  see pl: spawarka, odlewy
  see pt: serralharia
  see sv: plåtslagare, smide

metallurgy:
  bg: металургия
  cs: metalurgie
  da: metallurgi
  de: Metallurgie
  el: μεταλλουργία
  en: metallurgy
  es: metalurgia, metalúrgico
  et: metallurgia
  fi: metallurgia
  fr: métallurgie
  ga: miotaleolaíocht
  hr: metalurgija
  hu: kohászat
  it: metallurgia
  lt: metalurgija
  lv: metalurģija
  mt: metallurġija
  nl: metallurgie
  pl: metalurgia
  pt: metalurgia
  ro: metalurgie
  sk: metalurgia
  sl: metalurgija
  sv: metallurgi
  see: metalworking, metal, steel industry, welding, welder, locksmith, blacksmith, foundry

welding:
  bg: заваряване, заварки
  cs: svařování, svařovat
  da: svejsning, svejse
  de: Schweißen
  el: συγκόλληση
  en: welding
  es: soldadura
  et: keevitamine, keevitus, keevitamise
  fi: hitsaus, hitsata
  fr: soudage, soudure
  ga: táthú, táthaithe
  hr: zavarivanje, variti
  hu: hegesztés, hegeszteni
  it: saldatura
  lt: suvirinimas
  lv: metināšana
  mt: iwweldjar
  nl: lassen
  pl: spawanie
  pt: soldadura
  ro: sudură
  sk: zváranie, zvárať
  sl: varjenje, variti
  sv: svetsning, svetsa
  see: metalworking, welder, locksmith, blacksmith, foundry, metallurgy
  broader: metalworking

plastic:
  bg: пластмаса, пластмасови изделия
  cs: plast, plasty, plastový, umělá hmota
  da: plast, plastik, plastmaterialer
  de: Kunststoff, Plastik
  el: πλαστικό, πλαστικά, πλαστικός
  en: plastic, plastics, plastic products
  es: plástico
  et: plast, plastmass, plastid, plastikust
  fi: muovi, muovituotteet
  fr: plastique, matière plastique
  ga: plaisteach
  hr: plastika, plastičan, plastični
  hu: műanyag
  it: plastica, materie plastiche, materiale plastico
  lt: plastikas, plastmasė, plastikinis
  lv: plastmasa, plastika
  mt: plastik, plastiks
  nl: kunststof, plastic, kunststoffen
  pl: tworzywo sztuczne, tworzywa sztuczne, tworzywa, plastik
  pt: plástico
  ro: plastic, mase plastice, materiale plastice
  sk: plast, plasty, plastový, umelá hmota
  sl: plastika, plastična masa, plastičen, umetna masa
  sv: plast, plastdetaljer
  see: material, packaging, chemical industry, polymer, injection moulding, rubber
  see bg: пластмасов, найлон, фолио
  see cs: fólie
  see da: plastindustri
  see et: kile
  see fi: muoviteollisuus, muoviteollisuuden
  see fr: plasturgie
  see hr: folija
  see hu: műanyagipar
  see pl: folia
  see sk: fólia, fólií
  see sl: folija
  see sv: plastindustri

polymer:
  bg: полимер
  cs: polymer
  da: polymer
  de: Polymer
  el: πολυμερές
  en: polymer
  es: polímero
  et: polümeer
  fi: polymeeri
  fr: polymère
  ga: polaiméir, polaiméirí
  hr: polimer
  hu: polimer
  it: polimero
  lt: polimeras
  lv: polimērs
  mt: polimeru
  nl: polymeer
  pl: polimer
  pt: polímero
  ro: polimer
  sk: polymér
  sl: polimer
  sv: polymer
  see: plastic, chemistry, injection moulding, rubber

injection moulding:
  bg: шприцване
  cs: vstřikování plastů
  da: sprøjtestøbning
  de: Spritzguss
  el: χύτευση με έγχυση
  en: injection moulding
  es: inyección de plástico
  et: survevalu
  fi: ruiskuvalu
  fr: injection plastique
  ga: múnlú insteallta
  hr: injekcijsko prešanje
  hu: fröccsöntés
  it: stampaggio plastica
  lt: liejimas slėgiu
  lv: spiedliešana
  mt: injection moulding
  nl: spuitgieten
  pl: formowanie wtryskowe
  pt: injeção de plástico
  ro: injecție mase plastice
  sk: vstrekovanie plastov
  sl: brizganje plastike
  sv: formsprutning
  see: plastic, manufacturing, polymer, rubber
  broader: manufacturing

wood:
  bg: дървен материал, дървесина, дървен
  cs: dřevo, řezivo, dřevěný
  da: tømmer, ?træ
  de: Holz, Schnittholz, Bauholz
  el: ξύλο, ξυλεία, ξύλινος
  en: wood, timber, lumber
  es: madera
  et: puit, puidu, saematerjal
  fi: puutavara, sahatavara
  fr: bois d'œuvre, ?bois
  ga: adhmad, adhmaid
  hr: drvna građa, ?drvo, drvo za gradnju, drveni
  hu: faanyag, faáru, fűrészáru
  it: legno, legname
  lt: mediena, medis statybai
  lv: koksne, zāģmateriāli, kokmateriāli
  mt: injam
  nl: hout, timmerhout
  pl: drewno, drewniany, drzewny
  pt: madeira
  ro: lemn, cherestea, lemne de construcție
  sk: drevo, rezivo, drevený
  sl: les, lesen, mizarski les
  sv: trävara, virke, trä, timmer
  see: forestry, furniture, building material, wood industry, sawmill, joiner, carpenter
  see bg: дъски, талпи
  see cs: prkna
  see da: brædder, planker
  see de: Bretter
  see es: tablones
  see et: saetööstus
  see fi: lankku, lauta
  see fr: charpente
  see ga: siúinéirí
  see hr: daske
  see hu: deszka
  see it: tavole di legno
  see lt: lentos
  see lv: dēļi
  see mt: twavel
  see nl: planken
  see pl: deski, drewien
  see ro: scândură
  see sk: dosky
  see sl: deske
  see sv: plankor

wood industry:
  bg: дървообработване
  cs: dřevozpracující průmysl
  da: træindustri
  de: Holzwirtschaft
  el: βιομηχανία ξύλου
  en: wood industry, timber industry
  es: industria maderera
  et: puidutööstus
  fi: puuteollisuus
  fr: filière bois
  ga: tionscal adhmaid
  hr: drvna industrija
  hu: faipar
  it: industria del legno
  lt: medienos pramonė
  lv: kokapstrāde
  mt: industrija tal-injam
  nl: houtindustrie
  pl: przemysł drzewny
  pt: indústria da madeira
  ro: industria lemnului
  sk: drevospracujúci priemysel
  sl: lesna industrija
  sv: träindustri
  see: wood, sawmill, carpenter, joiner
  broader: industry

paper:
  bg: хартия, хартиен
  cs: papír, papírový
  da: papir
  de: Papier
  el: χαρτί, χάρτινος
  en: paper
  es: papel
  et: paber
  fi: paperi
  fr: papier
  ga: páipéar
  hr: papir, papirnat
  hu: papír
  it: ?carta
  lt: popierius
  lv: papīrs
  mt: karti
  nl: papier
  pl: papier
  pt: papel
  ro: hârtie
  sk: papier, papierový
  sl: papir, papirnat
  sv: papper
  see: paper industry, cardboard, pulp, printing, wood, packaging, stationery
  see mt: karta u kartun

paper industry:
  bg: хартиена промишленост
  cs: papírenský průmysl
  da: papirindustri, papirfabrik
  de: Papierindustrie
  el: χαρτοβιομηχανία
  en: paper industry, paper mill
  es: industria papelera
  et: paberitööstus
  fi: paperiteollisuus, paperitehdas, paperiteollisuuden
  fr: industrie papetière
  ga: tionscal páipéir
  hr: papirna industrija
  hu: papíripar, papírgyár
  it: industria cartaria, cartiera
  lt: popieriaus pramonė
  lv: papīra ražošana
  mt: industrija tal-karta
  nl: papierindustrie
  pl: przemysł papierniczy, papierniczy
  pt: indústria papeleira
  ro: industria hârtiei
  sk: papierenský priemysel
  sl: papirna industrija, papirnica
  sv: pappersindustri, pappersbruk
  see: paper, industry, pulp, cardboard, stationery
  broader: industry

cardboard:
  bg: картон, велпапе
  cs: karton, lepenka, lepenek
  da: pap
  de: Pappe, Karton
  el: χαρτόνι
  en: cardboard
  es: cartón
  et: papp, kartong
  fi: pahvi, kartonki
  fr: carton
  ga: cairtchlár
  hr: karton za kutije
  hu: karton
  it: cartone
  lt: kartonas
  lv: kartons
  mt: ?kartun
  nl: karton, kartonnen
  pl: karton, tektura
  pt: cartão canelado
  ro: ?carton
  sk: kartón, lepenka, lepeniek
  sl: lepenka
  sv: kartong
  see: paper, packaging, waste paper, pulp, paper industry, stationery

pulp:
  bg: целулоза
  cs: celulóza
  da: papmasse
  de: Zellstoff
  el: χαρτοπολτός
  en: pulp
  es: celulosa
  et: tselluloos
  fi: sellu
  fr: pâte à papier
  ga: laíon
  hr: celuloza
  hu: cellulóz
  it: cellulosa
  lt: celiuliozė
  lv: celuloze
  mt: polpa tal-karta
  nl: papierpulp
  pl: celuloza
  pt: pasta de papel
  ro: celuloză
  sk: celulóza
  sl: celuloza
  sv: pappersmassa
  see: paper, wood, paper industry, cardboard, stationery

glass:
  bg: стъкло, стъклен
  cs: sklo, skleněný, skel
  da: glas
  de: Glas
  el: ?γυαλί
  en: glass
  es: vidrio, ?cristal
  et: klaas, klaasid
  fi: lasi
  fr: verre
  ga: gloine
  hr: staklo, stakleni, stakala
  hu: üveg
  it: vetro
  lt: stiklas
  lv: stikls
  mt: ħġieġ
  nl: glas, glazen
  pl: szkło, szklany, szkieł
  pt: vidro
  ro: sticlă
  sk: sklo, sklenený
  sl: steklo, steklen, stekel
  sv: glas
  see: material, building material, ceramics, glazier, porcelain
  see cs: sklářství, sklárna
  see da: glasplade
  see de: Glasindustrie
  see el: υαλουργία, τζάμι, υαλικά, πλακάκια
  see es: cristalería
  see et: keraamiline, plaadid, keraamilise
  see fi: lasiteollisuus, lasitus, lasiteollisuuden, lasituksen
  see fr: verrerie, vitrage
  see ga: tíleanna, cré-earraí
  see hu: üvegipar, kerámiák, porcelánok
  see it: vetreria
  see lt: plytelės, keraminis
  see lv: flīzes
  see mt: madum, fuħħar
  see nl: glasindustrie
  see pl: szyba
  see ro: sticlărie
  see sk: sklárstvo
  see sv: glasindustri, glasruta, glasbruk

textile:
  bg: текстил, плат, текстилен, тъкани, текстилни
  cs: textil, ?látka, textilní, tkanina
  da: tekstil, ?stof
  de: Textil, ?Stoffe, Gewebe, Textilien
  el: ύφασμα
  en: textile, fabric, cloth
  es: textil, tejido textil, ?telas, tejidos
  et: tekstiil, kangas, tekstiilid
  fi: tekstiili, kangas, kankaat, kankaan
  fr: textile, tissu, tissus
  ga: teicstíl, fabraic, éadach, teicstílí, teicstíola
  hr: tekstil, tkanina, platno, tekstilni
  hu: textil, szövet, kelme, szövetek
  it: tessile, tessuto, stoffa
  lt: tekstilė, audinys
  lv: tekstils, audums
  mt: tessuti, drapp
  nl: textiel, ?stof, weefsel, ?stoffen
  pl: tekstylia, tkanina, tekstylny
  pt: têxtil, tecido, têxteis
  ro: textile, țesătură, material textil, stofă
  sk: textil, tkanina, látka na šitie, textilný, látky
  sl: tekstil, tkanina, blago za šivanje, tekstilni
  sv: textil, tyg
  see: clothing, material, textile industry, wool, dressmaker
  see da: garn
  see el: κλωστές
  see en: yarn
  see es: hilatura
  see et: õmblus, õmblemine, õmblemise
  see fi: lanka
  see fr: filature
  see ga: fuáil
  see lt: siuvimas, siuvykla
  see lv: šūšana
  see mt: ħjata
  see pl: materiał na ubrania
  see pt: fiação, malhas
  see ro: croitorie

textile industry:
  bg: текстилна промишленост
  cs: textilní průmysl
  da: tekstilindustri
  de: Textilindustrie
  el: κλωστοϋφαντουργία, υφαντουργία
  en: textile industry
  es: industria textil
  et: tekstiilitööstus
  fi: tekstiiliteollisuus
  fr: industrie textile
  ga: tionscal teicstíle
  hr: tekstilna industrija
  hu: textilipar
  it: industria tessile
  lt: tekstilės pramonė
  lv: tekstilrūpniecība
  mt: industrija tat-tessuti
  nl: textielindustrie
  pl: przemysł włókienniczy, włókiennictwo
  pt: indústria têxtil
  ro: industria textilă
  sk: textilný priemysel
  sl: tekstilna industrija
  sv: textilindustri
  see: textile, industry, wool, dressmaker, fashion
  broader: industry

clothing:
  bg: облекло, дрехи
  cs: oblečení, oděvy, hadry
  da: tøj, beklædning
  de: Kleidung, Bekleidung, Klamotten, Kleider
  el: ρούχα, ένδυση, ενδύματα
  en: clothing, apparel, garments
  es: ropa, prendas
  et: rõivad, riided
  fi: vaatteet, vaatetus, vaate
  fr: vêtements, habillement, fringues, prêt-à-porter
  ga: éadaí
  hr: odjeća, roba za obući
  hu: ruházat, ruha
  it: abbigliamento, vestiti, capi di abbigliamento
  lt: drabužiai, apranga, rūbai
  lv: apģērbs, drēbes
  mt: ħwejjeġ, ilbies
  nl: kleding, kleren, kledij
  pl: odzież, ubrania, ciuchy
  pt: vestuário, roupa, confeção
  ro: îmbrăcăminte, haine, confecții
  sk: oblečenie, odevy
  sl: oblačila, obleka, oblačilni
  sv: kläder, klädesplagg
  see: textile, shop, footwear, fashion, clothes shop
  see bg: рокля
  see cs: šaty
  see da: bukser, jakke
  see de: Hosen
  see es: ropa de trabajo, vestir
  see fi: housut
  see ga: éide, geansaí
  see hr: haljina, odjeća za djecu
  see hu: kabát, nadrág
  see mt: libsa, qomos
  see nl: jas, broek
  see pl: sukienka
  see pt: fatos
  see sk: šaty
  see sl: oblačila za otroke
  see sv: byxor, jackor

footwear:
  bg: обувки
  cs: obuv
  da: sko
  de: Schuhe
  el: υποδήματα, παπούτσια
  en: shoes, footwear
  es: calzado, zapatos
  et: jalatsid, kingad, jalanõud
  fi: kengät, kenkä
  fr: chaussures
  ga: bróga, bróg
  hr: obuća, cipele
  hu: cipő
  it: calzature, scarpe
  lt: avalynė, batai
  lv: apavi, kurpes, zābaki
  mt: żraben, żarbuna
  nl: schoenen, schoeisel
  pl: obuwie, buty
  pt: calçado, sapatos
  ro: încălțăminte, pantofi
  sk: obuv, topánky
  sl: obutev, čevlji
  sv: skor, sko
  see: clothing, shoe shop, fashion, clothes shop
  broader: clothing

fashion:
  bg: мода
  cs: móda
  da: mode
  de: Mode
  el: μόδα
  en: fashion, fashion industry
  es: moda
  et: mood
  fi: muoti
  fr: ?mode
  ga: faisean
  hr: moda
  hu: divat
  it: moda
  lt: mada
  lv: mode
  mt: moda
  nl: mode
  pl: moda
  pt: moda
  ro: modă
  sk: móda
  sl: moda
  sv: mode
  see: clothing, textile industry, footwear, clothes shop

furniture:
  bg: мебели, обзавеждане
  cs: nábytek, nábytkový
  da: møbler, møbel
  de: Möbel
  el: έπιπλα, έπιπλο, επίπλωση
  en: furniture, furnishing
  es: muebles, mobiliario
  et: mööbel, mööbli
  fi: huonekalut, kalusteet
  fr: meuble, mobilier, ameublement
  ga: troscán, troscáin
  hr: namještaj
  hu: bútor
  it: mobili, arredamento, mobile d'arredo, ?mobile
  lt: baldai
  lv: mēbeles
  mt: għamara, furniture
  nl: meubels, meubilair
  pl: meble, umeblowanie, mebel
  pt: móveis, mobiliário, ?móvel, mobília
  ro: mobilă, mobilier, ?mobile
  sk: nábytok, nábytkový
  sl: pohištvo, pohištven
  sv: möbler, möbel
  see: wood, shop, furniture shop
  see bg: легло, шкаф, диван, маса
  see cs: vybavení interiéru, skříň, postel, sedačka, stůl
  see da: indretning, sofa, stol, bord, kontormøbler
  see de: Möbelindustrie, Sofa, Tisch, Stühle
  see el: καναπές, έπιπλα γραφείου
  see en: chairs
  see es: sillas, mesas, mesa
  see et: sisustus, diivan, köögimööbel, kontorimööbel
  see fi: sisustus, sohva, pöytä, tuoli, toimistokalusteet
  see ga: cathaoir, tolg, bord cistine
  see hr: ormar, krevet, kauč, stol
  see hu: lakberendezés, asztal, szék, kanapé, irodabútor
  see it: mobilificio, sedie
  see lt: sofa
  see lv: dīvāns
  see mt: sufan, mejda, siġġijiet
  see nl: tafel, stoelen, bureaustoel
  see pl: kanapa, szafa, biurko, biurek
  see pt: cadeiras, mesa, mesas
  see ro: scaune, mese, masă
  see sk: zariadenie interiéru, skriňa, posteľ, stôl, sedačka
  see sl: notranja oprema, omara, postelja, kavč, miza
  see sv: inredning, möblera, stol, soffa, kontorsmöbler

chemical industry:
  bg: химическа промишленост
  cs: chemický průmysl
  da: kemisk industri
  de: chemische Industrie, Chemieindustrie
  el: χημική βιομηχανία
  en: chemical industry, chemical company
  es: industria química, química industrial
  et: keemiatööstus
  fi: kemianteollisuus, kemianteollisuuden
  fr: industrie chimique, chimie industrielle
  ga: tionscal ceimiceach
  hr: kemijska industrija
  hu: vegyipar
  it: industria chimica, aziende chimiche, chimica industriale
  lt: chemijos pramonė
  lv: ķīmiskā rūpniecība
  mt: industrija kimika
  nl: chemische industrie
  pl: przemysł chemiczny
  pt: indústria química
  ro: industria chimică
  sk: chemický priemysel
  sl: kemijska industrija
  sv: kemisk industri
  see: chemistry, plastic, industry, chemicals
  see de: REACH
  see el: REACH
  see en: REACH, chemical plant
  see et: REACH
  see fr: usine chimique
  see ro: combinat chimic
  broader: industry

chemicals:
  bg: химикали, химични вещества, химически вещества
  cs: chemikálie, chemické látky, chemických látek
  da: kemikalier
  de: Chemikalien
  el: χημικές ουσίες, χημικά, χημική ουσία
  en: chemicals, chemical substance
  es: productos químicos, sustancias químicas
  et: kemikaal, kemikaalid, keemiatooted
  fi: kemikaali, kemialliset aineet
  fr: produits chimiques, substance chimique
  ga: ceimiceáin
  hr: kemikalije, kemijske tvari
  hu: vegyi anyag, vegyszer
  it: prodotti chimici, sostanze chimiche
  lt: cheminės medžiagos, chemikalai
  lv: ķimikālijas, ķīmiskās vielas
  mt: sustanzi kimiċi
  nl: chemicaliën, chemische stoffen
  pl: chemikalia, substancje chemiczne, chemiczne substancje, chemikalium
  pt: produtos químicos, substâncias químicas
  ro: substanțe chimice, produse chimice, produs chimic
  sk: chemikálie, chemické látky, chemických látok
  sl: kemikalije, kemične snovi
  sv: kemikalier, kemiska ämnen
  see: chemical industry, hazardous substances, chemistry

electronics:
  bg: електроника, електронен, електронни
  cs: elektronika, elektronický
  da: elektronik, elektronisk
  de: Elektronik
  el: ηλεκτρονικά, ηλεκτρονικός
  en: electronics
  es: electrónica
  et: elektroonika, elektroonikaseadmed
  fi: elektroniikka, elektroninen, elektronisen
  fr: électronique
  ga: leictreonaic, leictreonach
  hr: elektronika, elektronički
  hu: elektronika, elektronikus, elektronikai
  it: elettronica
  lt: elektronika, elektroninis įrenginys
  lv: elektronika, elektronisks
  mt: elettronika
  nl: elektronica, elektronisch
  pl: elektronika, elektroniczny
  pt: eletrônica
  ro: electronică
  sk: elektronika, elektronický
  sl: elektronika, elektronski
  sv: elektronik, elektronisk, elektronikprodukter
  see: semiconductor, sensor, electronic components, circuit board, component, electronics shop, electrical engineering
  see cs: elektro
  see hr: elektroničar
  see ro: circuite
  see sk: elektro

electronic components:
  bg: електронни компоненти, електронни части
  cs: elektronické součástky, elektronických součástek
  da: elektroniske komponenter
  de: elektronische Bauteile
  el: ηλεκτρονικά εξαρτήματα
  en: electronic components
  es: componentes electrónicos
  et: elektroonikakomponendid
  fi: elektroniikkakomponentit
  fr: composants électroniques
  ga: comhpháirteanna leictreonacha
  hr: elektroničke komponente
  hu: elektronikai alkatrészek
  it: componenti elettronici
  lt: elektronikos komponentai
  lv: elektroniskās komponentes
  mt: komponenti elettroniċi
  nl: elektronische componenten
  pl: podzespoły elektroniczne
  pt: componentes eletrónicos
  ro: componente electronice
  sk: elektronické súčiastky, elektronických súčiastok
  sl: elektronske komponente
  sv: elektronikkomponenter
  see: electronics, semiconductor, circuit board, electronics shop
  broader: electronics

circuit board:
  bg: електронна платка
  cs: plošný spoj
  da: printplade
  de: Leiterplatte
  el: τυπωμένο κύκλωμα
  en: circuit board
  es: circuitos impresos
  et: trükkplaat
  fi: piirilevy
  fr: circuit imprimé
  ga: clár ciorcad
  hr: tiskana pločica
  hu: nyomtatott áramkör
  it: circuiti stampati, schede elettroniche
  lt: spausdintinė plokštė
  lv: iespiedshēmas plate
  mt: bord taċ-ċirkwit
  nl: printplaat
  pl: płytka drukowana, płytek drukowanych
  pt: circuitos impressos
  ro: circuite imprimate
  sk: plošný spoj
  sl: tiskano vezje
  sv: kretskort
  see: electronics, electronic components, electronics shop
  broader: electronic components

semiconductor:
  bg: полупроводник, полупроводници
  cs: polovodič
  da: halvleder
  de: Halbleiter
  el: ημιαγωγός
  en: semiconductor
  es: semiconductor
  et: pooljuht
  fi: puolijohde, puolijohteet
  fr: semi-conducteur, semiconducteur
  ga: leathsheoltóir, leathsheoltóirí, leathsheoltóra
  hr: poluvodič
  hu: félvezető
  it: semiconduttore
  lt: puslaidininkis
  lv: pusvadītājs
  mt: semikonduttur
  nl: halfgeleider
  pl: półprzewodnik
  pt: semicondutor
  ro: semiconductor, semiconductoare
  sk: polovodič
  sl: polprevodnik
  sv: halvledare
  see: electronics, processor, microchip, microelectronics
  see it: microprocessori industria
  broader: electronic components

microchip:
  bg: микрочип, чипове
  cs: čip, mikročip
  da: mikrochip, chip, computerchip
  de: Mikrochip, Chips, Mikrochips, Chip
  el: μικροτσίπ, τσιπ, chip
  en: microchip, chips
  es: microchip, chips, microchips
  et: kiip, kiibid, mikrokiip
  fi: mikrosiru, siru
  fr: puce électronique
  ga: micrishlis, sliseanna, micrishliseanna
  hr: mikročip, čip
  hu: mikrocsip, csip, chip
  it: microchip, ?chip
  lt: lustas, mikroschema
  lv: mikroshēma, čips, mikročipi
  mt: mikroċippa, ċippa, ċipep
  nl: microchip, chip
  pl: mikroukład, chip, czip, układ scalony
  pt: chips, microchip
  ro: microcip, cipuri, cip
  sk: mikročip, čip
  sl: mikročip, čip
  sv: mikrochip, chip, chipp, datorchip
  see: semiconductor, processor, microelectronics
  broader: semiconductor

microelectronics:
  bg: микроелектроника
  cs: mikroelektronika
  da: mikroelektronik
  de: Mikroelektronik
  el: μικροηλεκτρονική
  en: microelectronics
  es: microelectrónica
  et: mikroelektroonika
  fi: mikroelektroniikka
  fr: microélectronique
  ga: micrileictreonaic
  hr: mikroelektronika
  hu: mikroelektronika
  it: microelettronica
  lt: mikroelektronika
  lv: mikroelektronika
  mt: mikroelettronika
  nl: micro-elektronica
  pl: mikroelektronika
  pt: microeletrónica
  ro: microelectronică
  sk: mikroelektronika
  sl: mikroelektronika
  sv: mikroelektronik
  see: semiconductor, electronics, microchip
  broader: electronics

mining:
  bg: добив на полезни изкопаеми, мина, рудник, рудници
  cs: těžba nerostů, hornictví, důl, doly, těžba
  da: minedrift, råstofindvinding
  de: Bergbau, Bergwerk, Mine
  el: εξόρυξη, ορυχείο, μεταλλείο
  en: mining, mine, mineral extraction
  es: minería, mina, explotación minera
  et: kaevandamine, kaevandus, kaevandused, kaevandama, kaevandamise
  fi: kaivostoiminta, kaivos, kaivokset
  fr: exploitation minière, mine, industrie extractive, minier
  ga: mianadóireacht, mianach
  hr: rudarstvo, rudnik, rudnici
  hu: bányászat, bánya, bányászati
  it: attività estrattiva, miniera, miniere, minerario
  lt: kasyba, kasykla
  lv: ieguves rūpniecība, derīgo izrakteņu ieguve, raktuves
  mt: estrazzjoni tal-minerali, minjiera
  nl: mijnbouw, ontginning, ?mijn
  pl: górnictwo, kopalnia, górniczy, wydobycie
  pt: exploração mineira, indústria extrativa, minas, mineração
  ro: minerit, mină, industria extractivă
  sk: baníctvo, baňa, ťažba nerastov, ťažba
  sl: rudarstvo, rudnik
  sv: gruvdrift, gruva, gruvindustri
  see: raw material, geology, quarry, miner, gravel pit, ore, mineral deposit
  see bg: кариера
  see da: råstofgrav
  see es: áridos
  see fi: malminetsintä
  see fr: granulats
  see sv: gruvbolag

construction:
  bg: строителство, строеж, строителен, строя, строителни
  cs: stavebnictví, ?stavba, stavební, stavět
  da: byggeri, byggebranche, bygge og anlæg, bygge
  de: Bauwesen, Bauwirtschaft, Baugewerbe, Bau
  el: κατασκευές, οικοδομή, κατασκευαστικός κλάδος, οικοδομικές εργασίες, χτίζω
  en: construction, building industry
  es: construcción, sector de la construcción, construir, ?obras
  et: ehitus, ehitamine, ehitama, ehitustööd
  fi: rakentaminen, rakennusala, rakentaa
  fr: construction, BTP, secteur du bâtiment, construire, ?travaux
  ga: foirgníocht, tógáil, foirgníochta
  hr: građevinarstvo, gradnja, građevinski, graditi
  hu: építőipar, építkezés, építkezni, építés
  it: edilizia, costruzioni, costruire, edile, lavori edili
  lt: statyba, statybos, statyti
  lv: būvniecība, celtniecība, būvēt, būvdarbi
  mt: kostruzzjoni
  nl: bouw, bouwsector, bouwnijverheid
  pl: budownictwo, budowa, budowlany, budować
  pt: construção, construção civil, construir, ?obras
  ro: construcții, industria construcțiilor, construiesc
  sk: stavebníctvo, ?stavba, stavebný, stavať
  sl: gradbeništvo, gradnja, graditi, gradbeni
  sv: byggande, byggbransch, byggnation
  see: construction site, building material, construction company, building permit, civil engineering, new build
  see cs: stavebník
  see es: albañilería
  see hr: građevina radovi

construction company:
  bg: строителна фирма
  cs: stavební firma
  da: byggefirma, entreprenør
  de: Bauunternehmen, Baufirma, Baufirmen
  el: κατασκευαστική εταιρεία, εργολάβος
  en: builder, construction company, building contractor
  es: constructora, empresa constructora
  et: ehitaja, ehitusfirma, ehitusettevõte
  fi: rakennusliike, rakennusyritys, urakoitsija
  fr: entreprise de construction, entreprise du bâtiment
  ga: tógálaí, tógálaithe, comhlacht tógála, conraitheoir
  hr: građevinska tvrtka
  hu: kivitelező, építőipari cég
  it: impresa edile
  lt: statybininkas, rangovas
  lv: celtnieks, būvfirma, būvnieks
  mt: bennej, kuntrattur, bennejja
  nl: aannemer, bouwbedrijf, bouwbedrijven
  pl: budowlaniec, firma budowlana, budowlańcy
  pt: construtora, empreiteiro, empresa de construção
  ro: firmă de construcții, constructor
  sk: stavebná firma
  sl: gradbinec, gradbeno podjetje, gradbinca
  sv: byggföretag, byggfirma
  see: construction, civil engineering, new build

construction site:
  bg: строителна площадка, строителен обект
  cs: staveniště
  da: byggeplads, byggepladser
  de: Baustelle
  el: εργοτάξιο, εργοτάξια
  en: construction site, building site
  es: obra de construcción, ?obra, obras en curso, obras de construcción
  et: ehitusplats, ehitusobjekt, ehitusplatsid, ehitusobjekti
  fi: rakennustyömaa, työmaa
  fr: chantier de construction, chantier, travaux en cours
  ga: láithreán tógála
  hr: gradilište
  hu: építési terület
  it: cantiere edile, cantiere, cantieri, cantieri edili
  lt: statybvietė, statybų aikštelė, statybviečių
  lv: būvlaukums, būvobjekts
  mt: sit tal-kostruzzjoni
  nl: bouwplaats, bouwwerf, werf, bouwplaatsen
  pl: plac budowy, budowy w mieście
  pt: estaleiro de obras, ?obra, estaleiro, obra em curso
  ro: șantier, șantier de construcții, lucrări în curs
  sk: stavenisko
  sl: gradbišče
  sv: byggarbetsplats, byggplats, bygge
  see: construction, construction machinery, road works, building project
  see cs: stavbyvedoucí
  see da: byggeleder
  see de: Baustellenmanagement, Bauleitung
  see hu: építésvezető
  see pl: kierownik budowy
  see sk: stavbyvedúci

building material:
  bg: строителни материали, строителен материал
  cs: stavební materiál, materiál na stavbu
  da: byggemateriale, byggematerialer
  de: Baustoff, Baumaterial
  el: δομικά υλικά, οικοδομικά υλικά
  en: building material, construction product, building supplies
  es: material de construcción
  et: ehitusmaterjal, ehitusmaterjalid
  fi: rakennusmateriaali, rakennustuote, rakennustarvikkeet, rakennusaineet
  fr: matériau de construction, produit de construction, matériaux de construction
  ga: ábhar tógála, ábhair thógála
  hr: građevinski materijal, građevni materijal
  hu: építőanyag
  it: materiale da costruzione, materiali edili
  lt: statybinės medžiagos
  lv: būvmateriāli
  mt: materjal tal-bini
  nl: bouwmateriaal, bouwproduct, bouwmaterialen
  pl: materiały budowlane
  pt: material de construção, materiais de construção
  ro: materiale de construcții
  sk: stavebný materiál
  sl: gradbeni material
  sv: byggmaterial, byggprodukt
  see: construction, concrete, cement, bricks, wood, glass, sand
  see et: kipsplaat
  see fr: béton armé
  see hu: tüzép
  see lt: blokeliai, gipskartonis
  see lv: ģipškartons
  see mt: ġebel
  see pl: pustaki
  see ro: BCA

concrete:
  bg: бетон
  cs: beton, betonový
  da: beton
  de: Beton
  el: σκυρόδεμα, μπετόν
  en: concrete
  es: hormigón
  et: betoon
  fi: betoni
  fr: béton
  ga: coincréit
  hr: beton, betonski
  hu: beton
  it: calcestruzzo
  lt: betonas
  lv: betons
  mt: konkos
  nl: beton
  pl: beton
  pt: betão, concreto
  ro: beton
  sk: betón, betónový
  sl: beton, betonski
  sv: betong
  see: building material, cement, bricks
  broader: building material

cement:
  bg: цимент
  cs: cement
  da: cement
  de: Zement
  el: τσιμέντο
  en: cement
  es: cemento
  et: tsement, tsemendi
  fi: sementti
  fr: ciment
  ga: suimint
  hr: cement
  hu: cement, cementek
  it: cemento
  lt: cementas
  lv: cements
  mt: siment
  nl: cement
  pl: cement
  pt: cimento
  ro: ciment
  sk: cement
  sl: cement
  sv: cement
  see: building material, concrete, bricks
  broader: building material

building information modelling:
  bg: BIM, строително информационно моделиране
  cs: BIM, informační model stavby
  da: BIM, bygningsinformationsmodel
  de: BIM, Bauwerksdatenmodellierung, digitales Bauwerksmodell, Building Information Modeling
  el: BIM, μοντελοποίηση κτιριακών πληροφοριών
  en: building information modelling, BIM
  es: BIM, modelado de información de construcción
  et: BIM, ehitusinfo modelleerimine, mudelprojekteerimine, mudelprojekteerimise
  fi: BIM, rakennuksen tietomalli, tietomallinnus, tietomallinnuksen
  fr: BIM, maquette numérique du bâtiment, modélisation des données du bâtiment, maquette BIM
  ga: BIM, samhaltú faisnéise foirgneamh
  hr: BIM, informacijsko modeliranje građevina
  hu: BIM, épületinformációs modellezés
  it: BIM, modellazione informativa delle costruzioni, modello BIM
  lt: BIM, statinio informacinis modeliavimas
  lv: BIM, būves informācijas modelēšana
  mt: BIM, immudellar tal-informazzjoni tal-bini
  nl: BIM, bouwwerkinformatiemodel
  pl: BIM, modelowanie informacji o budynku
  pt: BIM, modelação da informação da construção
  ro: BIM, modelarea informațiilor despre clădiri
  sk: BIM, informačný model budovy
  sl: BIM, informacijsko modeliranje gradenj
  sv: BIM, byggnadsinformationsmodell
  see: construction, building, digital twin

civil engineering:
  bg: строително инженерство, инженерни съоръжения
  cs: stavební inženýrství, inženýrské stavby, inženýrských staveb
  da: anlægsarbejde, bygningsingeniør, anlægsteknik
  de: Tiefbau, Bauingenieurwesen, Ingenieurbau, Bauingenieur
  el: πολιτικός μηχανικός, έργα πολιτικού μηχανικού, τεχνικά έργα
  en: civil engineering
  es: ingeniería civil, obra civil, ingeniero de caminos, obras civiles
  et: rajatiste ehitus, taristuehitus, ehitusinsener, rajatiste ehitused, taristuehitused
  fi: maarakennus, infrarakentaminen, rakennustekniikka, maarakennuksen, infrarakentamisen
  fr: génie civil, travaux publics, TP, ouvrages de génie civil
  ga: innealtóireacht shibhialta
  hr: niskogradnja, građevinsko inženjerstvo
  hu: mélyépítés, építőmérnök
  it: ingegneria civile, opere civili, genio civile, infrastrutture civili
  lt: civilinė inžinerija, inžineriniai statiniai
  lv: inženierbūves, būvinženierija
  mt: inġinerija ċivili
  nl: civiele techniek, grond- weg- en waterbouw, GWW, civiel ingenieur, weg- en waterbouw
  pl: inżynieria lądowa
  pt: engenharia civil, engenheiro civil
  ro: inginerie civilă, lucrări civile, inginer constructor
  sk: inžinierske stavby, stavebné inžinierstvo, inžinierskych stavieb
  sl: gradbeni inženiring, nizke gradnje, inženirski objekti
  sv: anläggningsarbete, väg och vatten, samhällsbyggnadsteknik, väg- och vattenbyggnad
  see: construction, bridge, engineering, public works, construction company
  broader: engineering
  see da: kloakarbejde
  see de: Statik
  see en: structural engineering
  see nl: constructeur
  see pl: roboty ziemne
  see sv: anläggningsentreprenör, markarbete

architect:
  bg: архитект
  cs: architekt
  da: arkitekt, arkitektfirma, tegnestue
  de: Architekt, Architekturbüro, Architektin, Architekturbüros
  el: αρχιτέκτονας
  en: architect, architect's office
  es: arquitecto, estudio de arquitectura
  et: arhitekt, arhitektid, arhitektuuribüroo
  fi: arkkitehti, arkkitehdit, arkkitehtitoimisto
  fr: architecte, cabinet d'architecture
  ga: ailtire, ailtirí
  hr: arhitekt
  hu: építész, építésziroda, építészmérnök
  it: architetto, architetto progettista
  lt: architektas
  lv: arhitekts
  mt: perit, arkitett
  nl: architect, architectenbureau
  pl: architekt, architekci
  pt: arquiteto, gabinete de arquitetura
  ro: arhitect, birou de arhitectură
  sk: architekt
  sl: arhitekt
  sv: arkitekt, arkitektkontor, arkitektbyrå
  see: construction, urban planning, architecture
  see et: sisearhitekt, sisearhitekti
  see lt: interjero dizaineris
  see lv: interjera dizains
  see mt: interior designer

architecture:
  bg: архитектура, архитектурен, архитектурни
  cs: architektura, architektonický
  da: arkitektur
  de: Architektur
  el: αρχιτεκτονική
  en: building design, ?architecture
  es: arquitectura, arquitectónico
  et: arhitektuur
  fi: arkkitehtuuri
  fr: architecture, architectural
  ga: ailtireacht
  hr: arhitektura, arhitektonski
  hu: építészet, építészeti
  it: architettura, architettonico
  lt: architektūra
  lv: arhitektūra
  mt: arkitettura
  nl: architectuur
  pl: architektura, architektoniczny
  pt: arquitetura, arquitetónico
  ro: arhitectură
  sk: architektúra, architektonický
  sl: arhitektura, arhitekturni
  sv: arkitektur
  see: architect, building, urban planning

renovation:
  bg: саниране, ремонт на сгради, обновяване на сгради, ремонт на апартамент, ремонт на къща, реновиране
  cs: rekonstrukce budov, renovace, modernizace budov, rekonstrukce, rekonstrukce bytu, opravy domu, rekonstruovat
  da: renovering, istandsættelse, bygningsrenovering, renovere, ombygning
  de: Renovierung, Gebäudesanierung, ?Modernisierung, Sanierung, renovieren, sanieren, Umbau, Umbauten
  el: ανακαίνιση, ανακαίνιση κτιρίων, ανακαινίσεις, ανακαίνιση σπιτιού
  en: renovation, building refurbishment, retrofit, refurbishment, home improvement
  es: rehabilitación de edificios, reforma de vivienda, renovación de edificios, ?reformas, reforma integral, rehabilitar
  et: renoveerimine, hoone rekonstrueerimine, renoveerima, remont korteris, korteri remont, renoveerimise
  fi: peruskorjaus, remontti, korjausrakentaminen, remontoida, saneeraus, peruskorjauksen
  fr: rénovation, réhabilitation de bâtiments, travaux de rénovation, travaux maison, réhabilitation
  ga: athchóiriú, athchóiriú foirgneamh, athchóirithe
  hr: obnova zgrada, renovacija, adaptacija, obnova, obnova kuće, renoviranje, renoviranje stana
  hu: felújítás, épületfelújítás, ?korszerűsítés, felújítani, lakásfelújítás, tatarozás
  it: ristrutturazione, riqualificazione edilizia, ristrutturazione casa
  lt: renovacija, pastatų modernizavimas, remontas bute, buto remontas
  lv: renovācija, ēku atjaunošana, dzīvokļa remonts, remontdarbi dzīvoklī
  mt: rinnovazzjoni, tiġdid tal-bini, tiġdid tad-dar, rinnovar, xogħlijiet fid-dar
  nl: renovatie, verbouwing, woningrenovatie, renoveren, opknappen
  pl: remont budynku, renowacja, remont, remont mieszkania, remontować
  pt: reabilitação de edifícios, renovação, remodelação, remodelar, remodelações, renovar a casa, obras em casa
  ro: renovare, reabilitare clădiri, renovări, renovare apartament, renovare casă
  sk: rekonštrukcia budov, renovácia, obnova budov, rekonštrukcia, rekonštrukcia bytu, oprava domu, rekonštruovať
  sl: prenova stavb, obnova stavb, adaptacija, prenova, obnova hiše, prenova stanovanja, prenoviti
  sv: renovering, ombyggnad, byggnadsrenovering, renovera, bygga om
  see: construction, building, energy efficiency
  see es: rehabilitación de fachadas
  see et: siseviimistlus
  see fi: putkiremontti
  see lt: apdaila
  see lv: apdare
  see ro: amenajări interioare, amenajări
  see sv: stambyte

demolition:
  bg: събаряне, разрушаване на сгради
  cs: demolice, bourání, zbourat, bourací práce
  da: nedrivning, rive ned, nedrive, nedbrydning
  de: Abriss, Abbruch, Rückbau, abreißen, Abbrucharbeiten
  el: κατεδάφιση, κατεδαφίσεις, γκρέμισμα
  en: demolition, demolish, tear down
  es: demolición, derribo, demoler
  et: lammutamine, lammutustööd, lammutamise
  fi: purkutyö, purkaa, purkaminen, purkamisen
  fr: démolition, déconstruction, démolir
  ga: scartáil foirgneamh
  hr: rušenje zgrada, rušenje
  hu: épületbontás, bontás, bontani, lebontás
  it: demolizione, demolire
  lt: griovimas, pastatų griovimas
  lv: ēku nojaukšana, demontāža, nojaukšana
  mt: twaqqigħ ta' bini, twaqqigħ
  nl: sloop, sloopwerken, afbraak, afbreken
  pl: rozbiórka, wyburzenie, rozbiórek
  pt: demolição, demolir, demolições
  ro: demolare, demolări
  sk: demolácia, búranie, zbúrať, búracie práce, demolácií
  sl: rušenje stavb, rušenje, podiranje
  sv: rivning, riva, riva hus
  see: construction, waste, construction waste, demolition permit
  see sl: gradbeni material odpad

construction waste:
  bg: строителни отпадъци
  cs: suť, stavební odpad
  da: bygningsaffald
  de: Bauschutt, Bauabfälle
  el: μπάζα
  en: construction waste, rubble
  es: escombros, residuos de obra, residuos de construcción
  et: ehitusjäätmed
  fi: rakennusjäte
  fr: déchets de chantier, gravats
  ga: dramhaíl tógála
  hr: građevinski otpad, šuta
  hu: építési törmelék, sitt
  it: macerie, calcinacci, rifiuti inerti
  lt: statybinės atliekos
  lv: būvgruži
  mt: skart tal-kostruzzjoni
  nl: bouwafval, puin, sloopafval
  pl: gruz budowlany, gruz, odpady budowlane
  pt: entulho, resíduos de construção, RCD
  ro: deșeuri din construcții, moloz
  sk: stavebný odpad, suť
  sl: gradbeni odpadki
  sv: byggavfall
  see: demolition, waste, demolition permit
  broader: waste

construction machinery:
  bg: строителна техника
  cs: stavební stroj
  da: entreprenørmaskine
  de: Baumaschine
  el: μηχανήματα έργου
  en: construction machinery
  es: maquinaria de construcción
  et: ehitusmasin
  fi: työkone
  fr: engin de chantier
  ga: innealra tógála
  hr: građevinski strojevi
  hu: munkagép
  it: macchine movimento terra
  lt: statybinė technika
  lv: būvtehnika
  mt: makkinarju tal-kostruzzjoni
  nl: bouwmachine, bouwmachines
  pl: maszyny budowlane
  pt: máquinas de construção
  ro: utilaje de construcții
  sk: stavebný stroj
  sl: gradbena mehanizacija
  sv: entreprenadmaskin
  see: construction site, machine, excavator, crane, forklift, scaffolding
  see bg: бобкат
  see el: μπουλντόζα, χωματουργικά
  see es: hormigonera
  see fr: tractopelle, nacelle
  see hr: valjak
  see it: betoniera, ruspa
  see lt: statybinės technikos nuoma
  see pt: retroescavadora, betoneira
  see ro: buldozer
  see sl: dvigalo gradbeno, valjar
  broader: machine

excavator:
  bg: багер
  cs: bagr
  da: gravemaskine
  de: Bagger
  el: εκσκαφέας
  en: excavator, digger, excavators
  es: excavadora
  et: ekskavaator, kopp
  fi: kaivinkone, kaivuri
  fr: pelleteuse
  ga: tochaltóir, tochaltóirí, tochaltóra
  hr: bager
  hu: kotrógép, kotró, markoló
  it: escavatore
  lt: ekskavatorius
  lv: ekskavators
  mt: gaffa, gafef, excavator
  nl: graafmachine, graver
  pl: koparka, koparek
  pt: escavadora
  ro: excavator
  sk: bager, bagre
  sl: bager, bagri
  sv: grävmaskin
  see: construction machinery, crane, forklift, scaffolding
  broader: construction machinery

crane:
  bg: кран
  cs: jeřáb
  da: byggekran, kran
  de: Kran
  el: γερανός
  en: crane
  es: grúa
  et: kraana
  fi: nosturi
  fr: grue de chantier, grue
  ga: crann tógála
  hr: dizalica, kran
  hu: daru, daruk
  it: gru
  lt: kranas
  lv: celtnis
  mt: krejn
  nl: bouwkraan, hijskraan
  pl: dźwig, żuraw
  pt: grua, guindaste
  ro: macara, macarale
  sk: žeriav
  sl: žerjav
  sv: byggkran, lyftkran, kranar
  see: construction machinery, tower crane, excavator, forklift, scaffolding
  broader: construction machinery

forklift:
  bg: мотокар
  cs: vysokozdvižný vozík
  da: truck, gaffeltruck
  de: Gabelstapler, Stapler
  el: περονοφόρο
  en: forklift
  es: carretilla elevadora
  et: tõstuk
  fi: trukki
  fr: chariot élévateur
  ga: trucail ardaithe
  hr: viličar
  hu: targonca
  it: carrello elevatore, muletto
  lt: krautuvas
  lv: iekrāvējs
  mt: forklift
  nl: heftruck
  pl: wózek widłowy, widlak
  pt: empilhador
  ro: stivuitor
  sk: vysokozdvižný vozík, ješterka
  sl: viličar
  sv: gaffeltruck, truck
  see: construction machinery, warehouse, excavator, crane, scaffolding

craftsman:
  bg: занаятчия, занаяти, майстор
  cs: řemeslník, řemeslo, řemeslníci
  da: håndværker
  de: Handwerker, Handwerksbetrieb
  el: τεχνίτης, μάστορας
  en: craftsman, skilled trades, tradesman, craftsmen
  es: artesano, oficios
  et: käsitööline
  fi: käsityöläinen
  fr: artisan, artisanal
  ga: ceardaí, ceardaithe
  hr: obrtnik, obrt, majstor
  hu: kézműves, mesterember, iparos
  it: artigiano
  lt: amatininkas, meistras
  lv: amatnieks, meistars
  mt: artiġjan
  nl: vakman, ambacht
  pl: rzemieślnik, rzemiosło, rzemieślnicy, fachowiec, majster
  pt: artesão
  ro: meșteșugar, meșter, meseriaș
  sk: remeselník, remeslo, remeselníci
  sl: obrtnik, obrt
  sv: hantverkare
  see: construction, repair, small business, craft business, plumber, electrician, bricklayer, handicrafts
  see da: VVS, altmuligmand
  see el: βιοτεχνία, τεχνικός
  see en: handyman
  see et: santehnik, töömees
  see fi: remonttimies
  see it: tuttofare
  see lt: amatai, vyras valandai
  see lv: vīrs uz stundu
  see nl: klusjesman
  see pt: biscates
  see sv: VVS

facility management:
  bg: управление на сгради, фасилити мениджмънт
  cs: správa budov, facility management, facility
  da: ejendomsdrift, facility management, bygningsdrift, ejendomsservice
  de: Gebäudemanagement, Facility-Management, Gebäudeverwaltung
  el: διαχείριση εγκαταστάσεων, διαχείριση κτιρίων, facility management
  en: facility management, building management, building maintenance
  es: gestión de instalaciones, gestión de edificios, facility management, servicios generales, mantenimiento de edificios
  et: kinnisvarahooldus, hoonehaldus, majahooldus
  fi: kiinteistöhuolto, kiinteistönhoito, kiinteistönhallinta
  fr: gestion des bâtiments, services généraux, gestion d'immeubles, facility management
  ga: bainistíocht saoráidí
  hr: upravljanje zgradama, upravljanje objektima
  hu: létesítménygazdálkodás, épületüzemeltetés
  it: facility management, gestione degli edifici, gestione immobili, manutenzione edifici
  lt: pastatų priežiūra, pastatų valdymas
  lv: ēku apsaimniekošana, ēku pārvaldība, apsaimniekošana
  mt: ġestjoni tal-faċilitajiet
  nl: facilitair beheer, gebouwbeheer, facilitymanagement, gebouwenbeheer
  pl: zarządzanie budynkami, zarządzanie obiektami, facility management
  pt: gestão de instalações, gestão de edifícios, facility management
  ro: administrarea clădirilor, managementul facilităților
  sk: správa budov, facility management
  sl: upravljanje stavb, upravljanje objektov
  sv: fastighetsförvaltning, fastighetsskötsel
  see: building, cleaning service, maintenance, caretaker
  see de: Hausmeisterdienst
  see el: διαχειριστής κτιρίου
  see es: conserjería
  see et: haldusfirma
  see fi: huoltoyhtiö, kiinteistöhuollon
  see fr: gestion technique du bâtiment
  see lt: pastato administratorius, pastatų ūkio priežiūra, kiemsargis
  see lv: namu pārvaldnieks, sētnieks
  see pt: manutenção de edifícios, porteiro
  see ro: administrator clădire
  see sv: lokalvård, fastighetsförvaltare

cleaning service:
  bg: почистване, фирма за почистване, чистене
  cs: úklid, úklidová firma, uklízet
  da: rengøring, rengøringsfirma, gøre rent
  de: Reinigung, Gebäudereinigung, Reinigungsdienst, putzen, Reinigungsfirma
  el: υπηρεσίες καθαρισμού, συνεργείο καθαρισμού, καθαρισμός, καθαρισμός γραφείων
  en: cleaning service, office cleaning, ?cleaning, cleaning company
  es: servicio de limpieza, limpieza de edificios, ?limpieza, empresa de limpieza, limpiar
  et: puhastusteenus, koristusteenus, koristus, puhastus, koristamine
  fi: siivouspalvelu, siivous, siivota, siivouksen
  fr: service de nettoyage, nettoyage de locaux, entreprise de nettoyage, nettoyage
  ga: seirbhís ghlantacháin, glanadh, glantachán oifige
  hr: usluge čišćenja, čišćenje prostora, čistiti, čišćenje
  hu: takarítás, takarító cég, takarítani
  it: servizio di pulizia, impresa di pulizie, pulizie
  lt: valymo paslaugos, patalpų valymas, valymas
  lv: uzkopšanas pakalpojumi, telpu uzkopšana, uzkopšana, tīrīšana
  mt: servizz tat-tindif, tindif
  nl: schoonmaak, schoonmaakbedrijf, poetsen, schoonmaakbedrijven
  pl: sprzątanie, usługi sprzątania, firma sprzątająca, sprzątać
  pt: serviço de limpeza, limpeza de edifícios, ?limpeza, empresa de limpezas
  ro: servicii de curățenie, firmă de curățenie, ?curățenie
  sk: upratovanie, upratovacie služby, upratovať
  sl: čiščenje prostorov, čistilni servis, čistiti, čiščenje
  sv: städning, städfirma, städhjälp, städa
  see: facility management, cleaner, laundry, dry cleaner, domestic worker
  see cs: mytí oken
  see da: rengøringshjælp, vinduespudser
  see en: house cleaning
  see et: aknapesu
  see fi: kotisiivous, ikkunanpesu
  see fr: ménage à domicile
  see hu: ablaktisztítás
  see lt: namų tvarkymas
  see lv: logu mazgāšana
  see nl: glazenwasser
  see pl: pranie
  see pt: diarista
  see ro: menajeră, curățenie la domiciliu
  see sk: umývanie okien
  see sv: hemstädning, fönsterputs

lift:
  bg: асансьор
  cs: výtah, zdviž
  da: elevator
  de: Aufzug, Fahrstuhl, Lift
  el: ανελκυστήρας, ασανσέρ
  en: elevator, ?lift, elevators
  es: ascensor, elevador
  et: lift, liftid
  fi: hissi
  fr: ascenseur
  ga: ardaitheoir, ardaitheoirí, ardaitheora
  hr: dizalo, lift
  hu: felvonó, lift, liftek
  it: ascensore
  lt: liftas
  lv: lifts
  mt: lift, lifts
  nl: lift
  pl: winda, dźwig osobowy
  pt: elevador, ascensor
  ro: lift, ascensor, lifturi, ascensoare
  sk: výťah
  sl: dvigalo, lift
  sv: hiss
  see: accessibility, building, escalator, stairs
  see da: trappelift
  see el: συντήρηση ανελκυστήρα
  see es: montacargas
  see et: liftihooldus
  see fi: porrashissi
  see fr: monte-charge, ascensoriste
  see it: montacarichi
  see lt: keltuvas
  see lv: pacēlājs
  see pt: monta-cargas
  see sv: trapphiss

industrial estate:
  bg: индустриална зона, бизнес парк, промишлена зона
  cs: průmyslová zóna, průmyslový areál
  da: erhvervsområde, industriområde, erhvervspark, industrikvarter
  de: Gewerbegebiet, Industriegebiet, Gewerbepark, Gewerbefläche, freie Gewerbeflächen
  el: βιομηχανική περιοχή, επιχειρηματικό πάρκο, ΒΙΠΕ, βιοτεχνικό πάρκο
  en: industrial estate, business park, industrial zone, industrial park
  es: polígono industrial, parque empresarial, zona industrial, parque industrial, polígono
  et: tööstuspark, tööstusala, ettevõtluspark, tööstuspargid, ettevõtluspargi
  fi: teollisuusalue, yritysalue, yrityspuisto
  fr: zone industrielle, zone d'activités, parc d'activités, ZI
  ga: eastát tionsclaíoch, páirc ghnó
  hr: industrijska zona, poslovna zona, poduzetnička zona
  hu: ipari park, ipari terület, ipari övezet, ipari parkok
  it: zona industriale, area industriale, parco industriale, zone artigianali, aree produttive, insediamenti produttivi
  lt: pramonės zona, pramonės parkas, verslo parkas
  lv: industriālais parks, rūpniecības zona, industriālā zona
  mt: żona industrijali, qasam industrijali
  nl: bedrijventerrein, industrieterrein, bedrijvenpark, industriezone, bedrijvenzone, KMO-zone, werklocaties
  pl: strefa przemysłowa, park przemysłowy, teren inwestycyjny
  pt: zona industrial, parque industrial, parque empresarial, parques industriais, zonas industriais, loteamento industrial
  ro: zonă industrială, parc industrial, parcuri industriale
  sk: priemyselná zóna, priemyselný park
  sl: industrijska cona, poslovna cona, obrtna cona
  sv: industriområde, företagspark, verksamhetsområde, industrimark, industriområden, företagsområde
  see: factory, company, land use, industrial building, brownfield, business incubator, port area, business centre
  see fi: yritystontti, teollisuustontti
  see hu: ipari telephely, telephely
  see lt: LEZ
  see nl: bedrijfsruimte
  see pl: strefa ekonomiczna, SSE

packaging:
  bg: опаковка, опаковки
  cs: obal, balení výrobků
  da: emballage, emballere, pakke ind
  de: Verpackung
  el: συσκευασία, συσκευασίες
  en: packaging, ?packing
  es: embalaje, envase, packaging, empaquetado
  et: pakend, pakendamine, pakendid
  fi: pakkaus, pakkausmateriaali, pakata, pakkaukset
  fr: emballage, conditionnement, emballer, packaging
  ga: pacáistíocht, pacáistíochta
  hr: ambalaža, pakiranje
  hu: csomagolás, csomagolóanyag, csomagolni
  it: imballaggio, confezione, packaging
  lt: pakuotė, pakavimas
  lv: iepakojums, iepakošana
  mt: imballaġġ, packaging
  nl: verpakking
  pl: opakowanie, opakowania
  pt: embalagem, embalar
  ro: ambalaj, ambalaje, ambalare
  sk: obal, balenie výrobkov, obalový
  sl: embalaža, pakiranje
  sv: förpackning, emballage, packa
  see: product, recycling, barcode, product label, pallet
  see bg: кутия, кашон
  see cs: krabice, krabička, krabiček
  see da: papkasser
  see el: κουτιά
  see en: cardboard boxes
  see es: cajas de cartón
  see et: karp, karbid
  see fi: laatikko
  see ga: boscaí, bosca cairtchláir
  see hr: kutija
  see hu: doboz, címke
  see lt: dėžės
  see lv: kastes
  see mt: kaxxi
  see nl: dozen
  see pl: pudełko, karton do wysyłki, pudełek
  see pt: caixas de cartão
  see ro: cutii de carton
  see sk: krabica, krabička
  see sl: škatla, karton za pošiljanje, škatel

product label:
  bg: етикет
  cs: etiketa
  da: etiket, etiketter
  de: Etikett
  el: ετικέτα προϊόντος, ετικέτες
  en: product label
  es: etiqueta de producto
  et: tooteetikett
  fi: etiketti
  fr: étiquette produit, ?étiquettes
  ga: lipéad táirge, lipéid
  hr: etiketa proizvoda
  hu: termékcímke
  it: etichetta prodotto, ?etichette
  lt: prekės etiketė, etiketės
  lv: etiķetes
  mt: tikketta tal-prodott, tikketti
  nl: productetiket, etiket
  pl: etykieta
  pt: rótulo de produto, rótulos
  ro: etichetă produs, etichete
  sk: etiketa
  sl: nalepka izdelka
  sv: etikett
  see: packaging, barcode, food labelling, pallet

pallet:
  bg: палет
  cs: paleta
  da: palle
  de: Palette
  el: παλέτα
  en: pallet
  es: palé
  et: kaubaalus
  fi: kuormalava
  fr: palette
  ga: pailléad
  hr: paleta
  hu: raklap
  it: pallet
  lt: padėklas
  lv: palete, palešu
  mt: pallet
  nl: pallet
  pl: paleta
  pt: palete
  ro: palet
  sk: paleta
  sl: paleta
  sv: lastpall
  see: packaging, logistics, product label

printing:
  bg: печатница, печатни услуги, полиграфия, отпечатване, печатар
  cs: polygrafie, tiskařské služby, tiskař, tiskařských služeb
  da: trykkeri, trykning, trykke, tryksager
  de: Druckerei, Drucksachen, Druckindustrie, gedruckt
  el: τυπογραφείο, ?εκτυπώσεις, τυπογράφος
  en: printing, print shop, print house
  es: imprenta, impresión, artes gráficas
  et: trükikoda, trükkimine, trükk, trükitööd, trükiteenus, trükikojad
  fi: painotalo, painopalvelu, painaa, painotuotteet
  fr: imprimerie, impression, imprimeur
  ga: priontáil, clódóir, priontála, clódóirí, clódóra
  hr: tiskara, tiskanje, tiskati
  hu: nyomda, nyomtatás
  it: tipografia, stampa tipografica, ?stampa, stampatore
  lt: spaustuvė, spausdinimas, spauda popieriuje
  lv: tipogrāfija, druka, izdruka
  mt: stamperija, stampar, stampa ta' dokumenti, printing press
  nl: drukkerij, drukwerk, drukker, drukken
  pl: drukarnia, poligrafia, wydruk, drukować
  pt: tipografia, impressão, gráfica, gráficas
  ro: tipografie, tipar, imprimare
  sk: polygrafia, tlačiarenské služby, tlačiar, polygrafií, tlačiarenských služieb
  sl: tiskarna, tiskanje, tiskati
  sv: tryckeri, tryckning, trycka
  see: paper, 3D printing, copy shop
  see bg: печат на листовки
  see cs: tisk letáků, tisk knih
  see da: visitkort
  see de: Visitenkarten
  see el: φωτοτυπίες
  see en: flyers printing
  see es: serigrafía
  see et: koopiad
  see fi: käyntikortit
  see fr: sérigraphie
  see ga: fótachóip
  see hr: tisak letaka
  see hu: névjegykártya, szórólapnyomtatás
  see it: serigrafia
  see lt: kopijavimas
  see lv: kopēšana
  see nl: visitekaartjes
  see pl: druk ulotek
  see pt: serigrafia
  see ro: serigrafie
  see sk: tlač letákov, tlač kníh
  see sl: tisk letakov
  see sv: visitkort

barcode:
  bg: баркод
  cs: čárový kód, čárové kódy
  da: stregkode
  de: Barcode, Strichcode
  el: γραμμωτός κώδικας, barcode, γραμμοκώδικας
  en: barcode, bar code
  es: código de barras
  et: ribakood, triipkood, vöötkood, ribakoodi
  fi: viivakoodi
  fr: code-barres
  ga: barrachód
  hr: barkod, crtični kod
  hu: vonalkód, vonalkódok
  it: codice a barre, barcode
  lt: brūkšninis kodas, barkodas
  lv: svītrkods, svītru kods
  mt: barcode
  nl: streepjescode, barcode, barcodes
  pl: kod kreskowy
  pt: código de barras
  ro: cod de bare, coduri de bare
  sk: čiarový kód
  sl: črtna koda
  sv: streckkod, barcode
  see: product, QR code, RFID, GTIN, traceability, inventory
  see cs: čtečka kódů
  see et: triipkoodi lugeja
  see fi: EAN-koodi
  see hu: EAN-kód
  see lt: brūkšninių kodų skaitytuvas
  see nl: barcodescanner
  see pl: skaner kodów
  see sk: čítačka kódov

QR code:
  bg: QR код, QR
  cs: QR kód, QR
  da: QR-kode
  de: QR-Code
  el: κωδικός QR, QR code, QR
  en: QR code
  es: código QR, QR
  et: QR-kood, QR
  fi: QR-koodi
  fr: code QR, QR-code
  ga: cód QR, cóid QR
  hr: QR kod, QR
  hu: QR-kód
  it: codice QR, QR code
  lt: QR kodas, QR
  lv: QR kods, QR
  mt: kodiċi QR, QR
  nl: QR-code, QR-codes
  pl: kod QR, QR
  pt: código QR, QR code, QR
  ro: cod QR, QR, coduri QR
  sk: QR kód, QR
  sl: koda QR, QR koda, QR
  sv: QR-kod
  see: barcode, RFID, GTIN
  broader: barcode

GTIN:
  bg: GTIN, EAN
  cs: GTIN, EAN
  da: GTIN, EAN
  de: GTIN, EAN
  el: GTIN, EAN
  en: GTIN, EAN
  es: GTIN, EAN
  et: GTIN, EAN
  fi: GTIN, EAN
  fr: GTIN, EAN
  ga: GTIN
  hr: GTIN, EAN
  hu: GTIN, EAN
  it: GTIN, EAN
  lt: GTIN, EAN
  lv: GTIN, EAN
  mt: GTIN, EAN
  nl: GTIN, EAN
  pl: GTIN, EAN
  pt: GTIN, EAN
  ro: GTIN, EAN
  sk: GTIN, EAN
  sl: GTIN, EAN
  sv: GTIN, EAN
  see: barcode, product data, product classification, QR code, RFID

product safety:
  bg: безопасност на продуктите
  cs: bezpečnost výrobků
  da: produktsikkerhed
  de: Produktsicherheit
  el: ασφάλεια προϊόντων
  en: product safety
  es: seguridad de los productos
  et: tooteohutus
  fi: tuoteturvallisuus, tuoteturvallisuuden
  fr: sécurité des produits
  ga: sábháilteacht táirgí
  hr: sigurnost proizvoda
  hu: termékbiztonság
  it: sicurezza dei prodotti
  lt: gaminių sauga, produktų sauga
  lv: produktu drošums, preču drošums
  mt: sikurezza tal-prodotti
  nl: productveiligheid
  pl: bezpieczeństwo produktów
  pt: segurança dos produtos
  ro: siguranța produselor
  sk: bezpečnosť výrobkov
  sl: varnost proizvodov
  sv: produktsäkerhet
  see: product, consumer protection, product recall, market surveillance
  see bg: опасни продукти
  see cs: nebezpečný výrobek
  see da: farlige produkter
  see de: Produktwarnung
  see en: dangerous products, unsafe product
  see es: producto peligroso, productos defectuosos, alerta de producto
  see fi: vaaralliset tuotteet, Tukes
  see it: prodotti difettosi, prodotto pericoloso
  see nl: veiligheidswaarschuwing product
  see pl: niebezpieczny produkt
  see pt: produtos defeituosos
  see ro: produse periculoase, produs periculos
  see sk: nebezpečné výrobky
  see sv: farliga produkter

product recall:
  bg: изтегляне на продукт
  cs: stažení výrobku
  da: tilbagekaldelse, tilbagekaldte produkter
  de: Produktrückruf, Rückruf
  el: ανάκληση προϊόντος
  en: product recall
  es: retirada de producto
  et: toote tagasikutsumine, toodete tagasikutsumine, toote tagasikutsumise
  fi: takaisinveto, takaisinvedot
  fr: rappel de produit, rappel conso
  ga: aisghairm táirge
  hr: opoziv proizvoda
  hu: termékvisszahívás, visszahívott termék
  it: richiamo prodotto
  lt: prekių atšaukimas
  lv: preces atsaukšana
  mt: sejħa lura ta' prodott
  nl: terugroepactie, terugroepen
  pl: wycofanie produktu
  pt: recolha de produtos, recall
  ro: rechemarea produselor, retragere produs
  sk: stiahnutie výrobku
  sl: odpoklic izdelka
  sv: återkallelse, återkalla produkt
  see: product safety, consumer protection, market surveillance

market surveillance:
  bg: надзор на пазара
  cs: dozor nad trhem
  da: markedsovervågning
  de: Marktüberwachung
  el: εποπτεία της αγοράς
  en: market surveillance
  es: vigilancia del mercado
  et: turujärelevalve
  fi: markkinavalvonta
  fr: surveillance du marché
  ga: faireachas margaidh
  hr: nadzor tržišta
  hu: piacfelügyelet, piacfelügyeleti
  it: sorveglianza del mercato
  lt: rinkos priežiūra
  lv: tirgus uzraudzība
  mt: sorveljanza tas-suq
  nl: markttoezicht
  pl: nadzór rynku
  pt: fiscalização do mercado
  ro: supravegherea pieței
  sk: dohľad nad trhom
  sl: nadzor trga
  sv: marknadskontroll
  see: product safety, consumer protection, product recall

trade:
  bg: търговия, търговски, търгувам
  cs: obchodování, ?obchod, obchodovat, obchodní
  da: handel, handle
  de: Handel, handeln
  el: εμπόριο, εμπορικός
  en: trade, commerce, commercial
  es: comercio, comercial
  et: kaubandus, kaubavahetus, kauplemine, kaubanduslik, kauplemise
  fi: kauppa, kaupankäynti, käydä kauppaa, kaupan, kaupankäynnin
  fr: commerce, négoce, commercial, échanges commerciaux
  ga: trádáil, tráchtáil, trádála, tráchtála
  hr: trgovina, trgovinski, trgovati
  hu: kereskedelem, kereskedni, kereskedelmi
  it: commercio, commerciale, commerciali
  lt: prekyba, prekybinis
  lv: tirdzniecība, tirgoties, komercija
  mt: kummerċ, kummerċjali
  nl: handel
  pl: handel, handlowy, handlować
  pt: comércio, comercial
  ro: comerț, comerciale
  sk: obchodovanie, ?obchod, obchodovať, obchodný
  sl: trgovanje, ?trgovina, trgovinski, trgovati
  sv: handel, handla, näringshandel
  see: foreign trade, retail, wholesale, merchant, chamber of commerce
  see da: handelsvirksomhed
  see de: Handelsunternehmen
  see et: kaubandusettevõte
  see ga: trádálaí, tráchtálaí
  see nl: handelsbedrijf, handelsbedrijven
  see sv: handelsföretag

foreign trade:
  bg: външна търговия
  cs: zahraniční obchod
  da: udenrigshandel
  de: Außenhandel
  el: εξωτερικό εμπόριο, εισαγωγή και εξαγωγή
  en: foreign trade, international trade
  es: comercio exterior, comercio internacional
  et: väliskaubandus
  fi: ulkomaankauppa
  fr: commerce extérieur, import-export
  ga: trádáil eachtrach
  hr: vanjska trgovina
  hu: külkereskedelem
  it: commercio estero, interscambio commerciale, commercio con l'estero, commercio internazionale
  lt: užsienio prekyba
  lv: ārējā tirdzniecība
  mt: kummerċ barrani
  nl: buitenlandse handel, internationale handel
  pl: handel zagraniczny, handel międzynarodowy
  pt: comércio externo
  ro: comerț exterior
  sk: zahraničný obchod
  sl: zunanja trgovina
  sv: utrikeshandel, utlandshandel
  see: trade, customs, exports, imports, importer, exporter
  broader: trade
  see de: Warenverkehr
  see es: ICEX

exports:
  bg: износ, експорт
  cs: vývoz, export, exportovat, vyvážet
  da: eksport
  de: Export, Ausfuhr, exportieren, Ausfuhren, Exporte, Warenausfuhr
  el: εξαγωγές, εξαγωγικός
  en: export, exports
  es: exportación, exportar, exportaciones, ventas al exterior
  et: eksport, eksportima, väljavedu
  fi: vienti, viedä ulkomaille
  fr: exportation, exportations
  ga: onnmhairiú, easpórtáil, onnmhairí
  hr: izvoz, izvoziti
  hu: export, exportálni, kivitel
  it: esportazione, export, esportazioni, esportati
  lt: eksportas
  lv: eksports, eksportēt
  mt: esportazzjoni, esporta
  nl: export, ?uitvoer, exporteren, goederenuitvoer
  pl: eksport, eksportować, wywóz towarów
  pt: exportação, exportar, exportações
  ro: export, exporturi
  sk: vývoz, export, exportovať, vyvážať
  sl: izvoz, izvoziti
  sv: export, exportera
  see: foreign trade, imports, exporter, importer, customs declaration
  broader: foreign trade

imports:
  bg: внос, импорт
  cs: dovoz, import
  da: import
  de: Import, importieren, Einfuhr, Einfuhren, Importe, Wareneinfuhr
  el: εισαγωγές
  en: import, imports
  es: importación, importar, importaciones
  et: import, sissevedu
  fi: tuonti, tuoda maahan, maahantuonti
  fr: importation, importations
  ga: allmhairiú, allmhairí, allmhairithe
  hr: uvoz, uvoziti
  hu: import, importálni, behozatal
  it: importazione, importazioni, ?importati
  lt: importas
  lv: imports, importēt
  mt: importazzjoni, importa
  nl: import, importeren, ?invoer, goedereninvoer
  pl: import, importować, import towarów
  pt: importação, importar, importações
  ro: import, importuri
  sk: dovoz, import
  sl: uvoz, uvoziti
  sv: import, importera
  see: foreign trade, exports, importer, exporter, customs declaration
  broader: foreign trade

customs:
  bg: митница, митнически
  cs: celní správa, celní, proclení
  da: told, fortolde, toldvæsen, toldbehandling
  de: Zoll, verzollen, Zollamt
  el: τελωνείο, εκτελωνισμός
  en: customs, customs clearance
  es: aduana, aduanas, aduanero, despacho de aduanas
  et: toll
  fi: tulli, tullaus
  fr: douane, dédouanement, douanier
  ga: custam
  hr: carina, carinski, carinjenje
  hu: vám, elvámolás, vámkezelés, vámhivatal
  it: dogana, doganale, sdoganamento
  lt: muitinė
  lv: muita, muitošana
  mt: dwana, customs
  nl: douane, inklaren, douanekantoor
  pl: odprawa celna, celny, urząd celny
  pt: alfândega, aduaneiro, aduana, desalfandegar
  ro: vamă, vamal, vămuire
  sk: colná správa, colný, preclenie
  sl: carina, carinski, carinjenje
  sv: tull, förtulla, tullverket
  see: foreign trade, tax, border control, customs declaration, customs duty, commodity code, customs office
  see bg: митничар
  see cs: celník
  see et: tolliagent
  see fi: tullausarvo
  see pt: despachante
  see ro: vameș
  see sk: colník

customs declaration:
  bg: митническа декларация
  cs: celní prohlášení
  da: toldangivelse
  de: Zollanmeldung
  el: τελωνειακή διασάφηση
  en: customs declaration
  es: declaración aduanera, DUA
  et: tollideklaratsioon, tollideklareerimise, tollideklareerimine
  fi: tulli-ilmoitus, tulli-ilmoituksen
  fr: déclaration en douane
  ga: dearbhú custaim
  hr: carinska deklaracija
  hu: vámnyilatkozat, vámnyilatkozatok
  it: dichiarazione doganale
  lt: muitinės deklaracija
  lv: muitas deklarācija
  mt: dikjarazzjoni doganali
  nl: douaneaangifte
  pl: zgłoszenie celne
  pt: declaração aduaneira
  ro: declarație vamală
  sk: colné vyhlásenie
  sl: carinska deklaracija
  sv: tulldeklaration
  see: customs, imports, exports, customs duty

customs duty:
  bg: мито
  cs: clo, cla
  da: toldtarif, toldafgift
  de: Zolltarif, Zollgebühren, Einfuhrzoll, Zölle
  el: δασμός
  en: customs duty, ?tariffs, import duty
  es: arancel
  et: tollimaks, tollimaksud
  fi: tullitariffi, tullimaksu
  fr: droits de douane, tarif douanier
  ga: dleacht chustaim
  hr: carinska pristojba
  hu: vámtarifa
  it: dazio, dazi
  lt: muitas
  lv: muitas nodoklis
  mt: dazju doganali, dazji
  nl: invoerrechten, douanerechten
  pl: cło, taryfa celna, cła
  pt: direitos aduaneiros
  ro: taxe vamale
  sk: clo
  sl: carinska dajatev
  sv: tulltaxa, tullavgift
  see: customs, foreign trade, product classification, customs declaration, commodity code

wholesale:
  bg: търговия на едро, едро, търговец на едро
  cs: velkoobchod, velkoobchodní
  da: engroshandel, grossist, engros
  de: Großhandel, Großhändler, en gros
  el: χονδρικό εμπόριο, χονδρική πώληση, χονδρική, χοντρική, χονδρέμπορος
  en: wholesale, wholesaler
  es: comercio mayorista, mayorista, venta al por mayor, mayoristas
  et: hulgimüük, hulgikaubandus, hulgifirma, hulgimüügi
  fi: tukkukauppa, tukkuliike, tukku
  fr: commerce de gros, grossiste, vente en gros
  ga: mórdhíol, mórdhíoltóir, mórdhíoltóirí, mórdhíoltóra
  hr: veleprodaja, trgovina na veliko, veletrgovina, grosist, veleprodajni
  hu: nagykereskedelem, nagyker, nagykereskedő, nagykereskedelmi
  it: commercio all'ingrosso, grossista, ingrosso, all'ingrosso
  lt: didmeninė prekyba, didmenininkas, didmena, didmeninė
  lv: vairumtirdzniecība, vairumtirgotājs, vairumā
  mt: bejgħ bl-ingrossa, ingrossa
  nl: groothandel, groothandelaar, grossier
  pl: handel hurtowy, hurtownia, hurt, hurtownik, hurtownicy, dystrybutor hurtowy
  pt: comércio por grosso, grossista, atacado, atacadista
  ro: comerț cu ridicata, angro, en gros, engros, angrosist
  sk: veľkoobchod, veľkoobchodný
  sl: veleprodaja, trgovina na debelo, grosist, veletrgovina
  sv: partihandel, grossist, grosshandel
  see: trade, retail
  broader: trade
  see bg: дистрибутор, борса за стоки
  see cs: distributor, velkosklad
  see en: distributor, cash and carry
  see et: hulgiladu, hulgilao
  see sk: distribútor, veľkosklad

retail:
  bg: търговия на дребно, дребно
  cs: maloobchod, maloobchodní prodej, maloobchodní
  da: detailhandel, detail
  de: Einzelhandel, Einzelhändler, Einzelhandelsgeschäft
  el: λιανικό εμπόριο, λιανική πώληση, λιανική, λιανεμπόριο
  en: retail, retailer, retail trade
  es: comercio minorista, venta al por menor, minorista, retail, venta al detalle
  et: jaekaubandus, jaemüük, jaemüüja, jaemüügi
  fi: vähittäiskauppa
  fr: commerce de détail, vente au détail, détaillant, magasin de détail
  ga: miondíol, miondíoltóir, miondíoltóirí, miondíoltóra
  hr: maloprodaja, trgovina na malo, maloprodajni
  hu: kiskereskedelem, kisker, kiskereskedő, kiskereskedelmi
  it: commercio al dettaglio, vendita al dettaglio, retail, dettagliante, negozio al dettaglio
  lt: mažmeninė prekyba, mažmena, mažmenininkas
  lv: mazumtirdzniecība, mazumtirgotājs
  mt: bejgħ bl-imnut, imnut
  nl: detailhandel, kleinhandel, winkelier, retail
  pl: handel detaliczny, sprzedaż detaliczna, detaliczny
  pt: comércio a retalho, retalho, varejo, venda a retalho
  ro: comerț cu amănuntul, retail, en-detail, vânzare cu amănuntul
  sk: maloobchod, maloobchodný predaj, maloobchodný
  sl: maloprodaja, trgovina na drobno, maloprodajni, trgovec, trgovca
  sv: detaljhandel, detaljhandeln
  see: shop, trade, online shop, chain store, sales area, merchant
  broader: trade
  see de: Innenstadthandel, Einzelhandelsumsatz
  see sv: återförsäljare

shop:
  bg: магазин, търговски обект, дюкян
  cs: prodejna, ?obchod, krám, prodejen
  da: butik, forretning, shop
  de: Geschäft, ?Laden, Ladengeschäft, Shop, Läden, Ladengeschäfte
  el: κατάστημα, μαγαζί
  en: shop, store, local shops, small shops
  es: tienda, comercio local, comercio de proximidad, pequeño comercio, comercios, establecimientos comerciales
  et: kauplus, pood, poed, kauplused, poodi
  fi: myymälä, liike, kivijalkamyymälä, kaupat, putiikki, ?liikkeet, puoti
  fr: magasin, boutique, commerce de proximité, petits commerces
  ga: siopa, siopaí
  hr: prodavaonica, dućan
  hu: bolt, üzlet, boltok, üzletek, shop
  it: negozio, bottega, esercizio commerciale, ?shop, negozi, esercizi commerciali, attività commerciali, punti vendita, esercizi di vicinato
  lt: parduotuvė
  lv: veikals, bode, božu
  mt: ħanut, ħwienet, shop
  nl: winkel, winkels, shop, winkelzaak, handelszaak, handelszaken, verkooppunten
  pl: sklep, punkt handlowy, placówki handlowe
  pt: loja, estabelecimento comercial, comércio local, pequeno comércio, comércio tradicional
  ro: magazin, punct comercial, prăvălie, magazin de cartier, butic, shop
  sk: predajňa, ?obchod, obchodík
  sl: prodajalna, ?trgovina
  sv: butik, affär, affärer, shop
  see: retail, supermarket, shopping centre, opening hours, convenience store
  see de: einkaufen gehen
  see el: ψώνια
  see et: ostlemine, ostlemise
  see ga: siopadóireacht
  see hu: áruház
  see lt: apsipirkimas
  see lv: iepirkšanās
  see mt: tax-xiri, shopping
  see pt: lojista
  see sv: shoppa

supermarket:
  bg: супермаркет
  cs: supermarket
  da: supermarked
  de: Supermarkt, Supermärkte
  el: σουπερμάρκετ, σούπερ μάρκετ
  en: supermarket
  es: supermercado, ?súper
  et: supermarket, supermarketi
  fi: supermarket, marketti
  fr: supermarché, grande surface
  ga: ollmhargadh, ollmhargaí
  hr: supermarket
  hu: szupermarket, szupermarketek
  it: supermercato
  lt: supermarketas
  lv: lielveikals
  mt: supermarket, supermarkets
  nl: supermarkt
  pl: supermarket, ?market
  pt: supermercado
  ro: supermarket, supermarketuri
  sk: supermarket
  sl: supermarket
  sv: stormarknad
  see: shop, grocery store, hypermarket, discount store, food, convenience store
  see bg: Кауфланд, Лидл, Билла
  see cs: Kaufland, Lidl, Albert
  see da: Netto
  see de: Aldi, Rewe
  see es: Mercadona
  see et: Selver, Maxima, Rimi
  see fi: Prisma, K-kauppa
  see hr: Konzum, Lidl, Kaufland
  see hu: Tesco, Lidl
  see it: spesa online
  see lt: prekybos tinklas, Maxima, Lidl
  see lv: Rimi, Maxima
  see mt: Lidl
  see nl: Albert Heijn
  see pl: Lidl
  see pt: Pingo Doce
  see ro: Kaufland, Lidl
  see sk: Kaufland, Lidl, Tesco
  see sl: Mercator, Spar, Lidl
  see sv: ICA, Coop
  broader: grocery store

grocery store:
  bg: хранителен магазин
  cs: obchod s potravinami, potraviny obchod
  da: dagligvarebutik, købmand, købmænd
  de: Lebensmittelgeschäft, Lebensmittelladen
  el: παντοπωλείο
  en: grocery store, grocer, grocery shop
  es: tienda de alimentación, ultramarinos
  et: toidupood, toidupoed
  fi: ruokakauppa, päivittäistavarakauppa
  fr: épicerie, commerce alimentaire
  ga: siopa grósaera, siopaí grósaera
  hr: trgovina hranom, trgovina živežnim
  hu: élelmiszerbolt, élelmiszerboltok
  it: negozio di alimentari, ?alimentari
  lt: maisto prekių parduotuvė
  lv: pārtikas veikals
  mt: ħanut tal-merċa, grocer
  nl: kruidenier, voedingswinkel
  pl: sklep spożywczy
  pt: mercearia
  ro: băcănie, magazin alimentar
  sk: potraviny
  sl: živilska trgovina, trgovina z živili
  sv: matbutik, livsmedelsbutik, mataffär
  see: supermarket, food, shop, hypermarket, convenience store
  broader: shop

shopping centre:
  bg: търговски център, мол, търговски центрове
  cs: nákupní centrum, obchodní centrum, obchoďák
  da: indkøbscenter, storcenter, butikscenter, indkøbscentre, shoppingcenter, storcentre
  de: Einkaufszentrum, Shoppingcenter, Einkaufszentren, Einkaufscenter
  el: εμπορικό κέντρο, mall
  en: shopping centre, mall, shopping center, shopping mall
  es: centro comercial, galería comercial
  et: kaubanduskeskus, ostukeskus, kaubanduskeskused
  fi: kauppakeskus, ostoskeskus, ostari, kauppakeskukset, ostoskeskuksen
  fr: centre commercial, galerie marchande
  ga: ionad siopadóireachta, ionaid siopadóireachta
  hr: trgovački centar, šoping centar, trgovački centri, shopping centar
  hu: bevásárlóközpont, pláza, bevásárlóközpontok, üzletház, üzletközpont
  it: centro commerciale
  lt: prekybos centras
  lv: tirdzniecības centrs, iepirkšanās centrs
  mt: ċentru tax-xiri, ċentru kummerċjali, shopping centre, mall
  nl: winkelcentrum, winkelcentra, shoppingcenter
  pl: centrum handlowe, galeria handlowa, centra handlowe
  pt: centro comercial, shopping, centros comerciais
  ro: centru comercial, mall, mall-uri, centre comerciale
  sk: nákupné centrum, obchodné centrum, obchoďák, nákupné centrá
  sl: nakupovalno središče, trgovsko središče, nakupovalni center, trgovski center
  sv: köpcentrum, galleria, shoppingcenter, shoppingcentrum
  see: shop, retail, shopping street, department store, large retail outlets
  see de: shoppen
  see en: shopping
  see es: ir de compras
  see fi: ostosparatiisi
  see fr: shopping, centre-ville commerçant
  see hr: šoping
  see hu: shopping
  see it: shopping
  see lt: Akropolis
  see pt: ir às compras
  see ro: shopping
  see sl: BTC
  see sv: handelsområde, shopping

customer:
  bg: клиент, купувач, клиентски
  cs: zákazník, zákazníci, klient
  da: kunde, klient, køber
  de: Kunde, Kundin, Abnehmer, Kundschaft, Klient
  el: πελάτης, πελατεία
  en: customer, buyer, clientele, customers, ?client
  es: cliente, comprador, clientela
  et: klient, ostja, kliendid
  fi: asiakas, ostaja, asiakkaat, asiakaskunta
  fr: client, clientèle, acheteur, acquéreur
  ga: custaiméir, ceannaitheoir, custaiméirí, cliant, cliaint, ceannaitheoirí, ceannaitheora
  hr: kupac, klijent, kupci, mušterija
  hu: ügyfél, vevő, vásárló, kliens
  it: cliente, acquirente, clientela, compratore
  lt: klientas, pirkėjas
  lv: klients, pircējs
  mt: klijent, xerrej, klijentela
  nl: klant, afnemer, cliënt
  pl: klient, nabywca, klienci, kupujący
  pt: cliente, comprador, clientela
  ro: client, cumpărător, cumpărători, clientelă
  sk: zákazník, kupujúci, klient, zákazníci, zákazníčka, zákazníčok
  sl: stranka, kupec, kupci, klient
  sv: kund, köpare, kundkrets, klient
  see: call centre, sales, customer analysis

sales:
  bg: продажби
  cs: prodej, odbyt
  da: salg, salgstal, salgsafdeling, afsætning
  de: Verkauf, Vertrieb, ?Absatz, Verkaufszahlen
  el: πωλήσεις, πώληση προϊόντων
  en: sales, sales figures
  es: ventas, cifra de ventas
  et: müük
  fi: myynti, myyntiluvut, myynnin
  fr: ventes
  ga: díolacháin
  hr: prodaja, prodajni
  hu: értékesítés, eladás, értékesíteni
  it: vendite
  lt: pardavimai
  lv: pārdošana, realizācija
  mt: bejgħ
  nl: verkoop, afzet, verkoopcijfers, sales
  pl: sprzedaż
  pt: vendas
  ro: vânzări
  sk: predaj, odbyt
  sl: prodaja, prodajni
  sv: försäljning, försäljningssiffror, säljstatistik, sälj
  see: retail, marketing, turnover, sales representative, customer, shop assistant
  see bg: търговски отдел
  see cs: obchodník, obchodníci
  see da: sælger
  see el: πωλητής
  see en: salesperson
  see es: vendedor, fuerza de ventas
  see et: müügimees, müügimehe
  see fi: myyjä
  see fr: force de vente, vendeur
  see ga: díoltóir, díoltóirí, díoltóra
  see hu: értékesítő
  see it: venditore, forza vendita
  see lt: pardavėjas
  see lv: pārdevējs
  see mt: bejjiegħ, salesman
  see nl: verkoper
  see pl: handlowcy
  see pt: vendedor, força de vendas
  see ro: vânzător
  see sk: obchodník, obchodníci
  see sl: prodajalca
  see sv: säljare

turnover:
  bg: оборот, оборот на предприятията
  cs: tržby, obrat, tržby podniků
  da: omsætning
  de: Umsatz, Umsätze
  el: τζίρος, κύκλος εργασιών
  en: turnover, business turnover
  es: volumen de negocios, cifra de negocios, volumen de negocio
  et: müügitulu, käive
  fi: liikevaihto, liikevaihdon
  fr: chiffre d'affaires, ?CA
  ga: láimhdeachas, láimhdeachais
  hr: promet tvrtke
  hu: árbevétel
  it: fatturato, volume d'affari
  lt: apyvarta
  lv: apgrozījums
  mt: fatturat
  nl: omzet
  pl: obroty, przychody ze sprzedaży
  pt: volume de negócios, faturamento
  ro: cifră de afaceri
  sk: tržby, obrat
  sl: prihodki od prodaje, promet podjetja
  sv: omsättning
  see: sales, profit, business statistics, sales representative, shop assistant

marketing:
  bg: маркетинг
  cs: marketing
  da: markedsføring
  de: Marketing
  el: μάρκετινγκ, marketing
  en: marketing
  es: marketing, mercadotecnia
  et: turundus, turundamine, marketing, turundamise
  fi: markkinointi, markkinoinnin
  fr: marketing
  ga: margaíocht, margaíochta
  hr: marketing
  hu: marketing
  it: marketing
  lt: rinkodara, marketingas
  lv: mārketings
  mt: marketing, kummerċjalizzazzjoni
  nl: marketing
  pl: marketing
  pt: marketing
  ro: marketing
  sk: marketing
  sl: trženje, marketing
  sv: marknadsföring
  see: sales, market research, customer analysis, advertising, advertising agency
  see bg: промоциране
  see hr: promocija

advertising:
  bg: реклама, рекламен, рекламирам, рекламни
  cs: reklama, reklamní, propagace, inzerce, reklam
  da: reklame, annoncering, annonce
  de: Werbung, ?Anzeige, Reklame, ?werben
  el: διαφήμιση, διαφημίσεις, διαφημιστικός
  en: advertising, ?ads, advertisement
  es: publicidad, ?anuncio, publicitario, campaña publicitaria
  et: reklaam, reklaamima
  fi: mainonta, mainos, mainostaa, mainokset
  fr: publicité, publicitaire, ?pub, campagne publicitaire
  ga: fógraíocht, fógra tráchtála, fógraíochta
  hr: oglašavanje, reklama, reklame, oglas
  hu: reklám, hirdetés, reklámok, hirdetni
  it: pubblicità, pubblicitario, ?spot, campagna pubblicitaria
  lt: reklama
  lv: reklāma, reklamēt
  mt: reklamar, reklam
  nl: reclame, adverteren, advertentie, advertenties
  pl: reklama, reklamować, kampania reklamowa
  pt: publicidade, publicitário, anúncio, campanha publicitária
  ro: publicitate, reclamă, publicitar, campanie publicitară
  sk: reklama, reklamný, propagácia, inzercia, propagácií, inzercií
  sl: oglaševanje, reklama, oglas, reklamni
  sv: reklam, annonsering, annons, annonser, annonsera
  see: marketing, outdoor advertising, advertising agency
  broader: marketing

market research:
  bg: пазарно проучване, пазарен анализ
  cs: průzkum trhu, analýza trhu, průzkumy trhu
  da: markedsundersøgelse, markedsanalyse
  de: Marktforschung, Marktanalyse
  el: έρευνα αγοράς, ανάλυση αγοράς
  en: market research, market analysis, market study, consumer research
  es: estudio de mercado, investigación de mercado, análisis de mercado, encuesta de mercado
  et: turu-uuring, turuanalüüs, turuanalüüsi
  fi: markkinatutkimus, markkina-analyysi, markkinatutkimuksen
  fr: étude de marché, analyse de marché, étude marketing
  ga: taighde margaidh, anailís margaidh
  hr: istraživanje tržišta, analiza tržišta
  hu: piackutatás, piacelemzés
  it: ricerca di mercato, analisi di mercato, indagine di mercato, sondaggi di mercato
  lt: rinkos tyrimas, rinkos analizė
  lv: tirgus izpēte, tirgus pētījums, tirgus analīze
  mt: riċerka tas-suq, analiżi tas-suq
  nl: marktonderzoek, marktanalyse
  pl: badanie rynku, analiza rynku, badania marketingowe
  pt: estudo de mercado, pesquisa de mercado, análise de mercado, inquérito de mercado
  ro: cercetare de piață, studiu de piață, analiză de piață, studii de piață, cercetări de piață
  sk: prieskum trhu, analýza trhu
  sl: raziskava trga, tržna analiza
  sv: marknadsundersökning, marknadsanalys
  see: marketing, survey
  see de: Marktdaten
  see en: market data

company:
  bg: фирма, предприятие, дружество, компания, предприятия, фирмен
  cs: firma, podnik, obchodní společnost, ?společnost, firem, firemní
  da: virksomhed, firma, selskab
  de: Unternehmen, Firma, ?Betrieb, ?Gesellschaft, Firmen, Gewerbebetriebe, ?Gewerbe
  el: επιχείρηση, εταιρεία, φίρμα, ?εταιρία
  en: company, enterprise, firm, business, corporate
  es: empresa, sociedad mercantil, compañía, ?negocio
  et: ettevõte, firma, äriühing, ettevõtted, äri
  fi: yritys, yhtiö, firma, yritykset
  fr: entreprise, société commerciale, ?société, ?firme
  ga: cuideachta, fiontar, gnólacht, cuideachtaí, comhlacht, comhlachtaí, gnó
  hr: tvrtka, poduzeće, trgovačko društvo, firma
  hu: vállalat, cég, vállalkozás, vállalatok, ?társaság
  it: impresa, azienda, ditta, ?società, aziendale
  lt: įmonė, bendrovė, firma, kompanija
  lv: uzņēmums, firma, kompānija, bizness
  mt: kumpanija, intrapriża, negozju, ditta
  nl: bedrijf, onderneming, firma, bedrijven, vennootschap
  pl: firma, przedsiębiorstwo, spółka, spółek, podmioty gospodarcze
  pt: empresa, sociedade comercial, ?sociedade, firma
  ro: întreprindere, firmă, companie, societate comercială, întreprinderi
  sk: firma, podnik, obchodná spoločnosť, ?spoločnosť, firemný
  sl: podjetje, gospodarska družba, firma, podjetij
  sv: företag, bolag, firma
  see: company register, small business, startup, limited company, entrepreneur, active businesses
  see bg: ЕООД
  see fi: osakeyhtiö, oy
  see sv: aktiebolag, AB

startup:
  bg: стартъп, стартираща фирма, startup
  cs: startup, začínající firma, nová firma
  da: startup, nystartet virksomhed, start-up
  de: Start-up, Startup
  el: νεοφυής επιχείρηση, νεοφυής εταιρεία, startup, startups
  en: startup, start-up, start-ups
  es: startup, empresa emergente, start-up, startups
  et: iduettevõte, idufirma, startup, start-up
  fi: startup, startup-yritys
  fr: startup, jeune pousse, start-up
  ga: gnólacht nuathionscanta
  hr: startup, novoosnovano poduzeće, start-up
  hu: startup, induló vállalkozás
  it: startup, start up
  lt: startuolis, pradedantis verslas, naujas verslas, startup
  lv: jaunuzņēmums, startup, startapi
  mt: negozju ġdid, startup, startups, negozju ġdid żgħir
  nl: start-up, startende onderneming, startups
  pl: startup, start-up, nowa firma
  pt: startup, empresa emergente, start-up, startups
  ro: startup, întreprindere nou-înființată, start-up, startup-uri
  sk: startup, začínajúca firma, nová firma
  sl: startup, zagonsko podjetje, start-up
  sv: startup, nystartat företag, start-up
  see: business incubator, entrepreneurship, starting a business, venture capital, company, innovation, entrepreneur
  see fi: kasvuyritys
  see ga: gnó nua, oifig fiontair áitiúil
  see nl: starter
  broader: company

business incubator:
  bg: бизнес инкубатор, инкубатор
  cs: podnikatelský inkubátor, inkubátor
  da: virksomhedsinkubator
  de: Gründerzentrum
  el: θερμοκοιτίδα επιχειρήσεων, θερμοκοιτίδα
  en: business incubator
  es: incubadora de empresas, vivero de empresas
  et: ettevõtlusinkubaator, inkubaator
  fi: yrityshautomo
  fr: incubateur, pépinière d'entreprises
  ga: gorlann gnó
  hr: poduzetnički inkubator, inkubator
  hu: inkubátorház
  it: incubatore d'impresa, incubatori, incubatore di imprese
  lt: verslo inkubatorius
  lv: biznesa inkubators
  mt: inkubatur tan-negozju
  nl: incubator, bedrijfsincubator
  pl: inkubator przedsiębiorczości, inkubator
  pt: incubadora de empresas
  ro: incubator de afaceri
  sk: podnikateľský inkubátor, inkubátor
  sl: podjetniški inkubator, inkubator
  sv: företagsinkubator
  see: startup, innovation, business centre, industrial estate, entrepreneur, starting a business, entrepreneurship, coworking

entrepreneurship:
  bg: предприемачество
  cs: podnikavost
  da: iværksætteri
  de: Unternehmertum
  el: επιχειρηματικότητα
  en: entrepreneurship
  es: emprendimiento
  et: ettevõtlus
  fi: yrittäjyys
  fr: entrepreneuriat
  ga: fiontraíocht, fiontraíochta
  hr: poduzetništvo
  hu: vállalkozói lét
  it: imprenditorialità
  lt: verslumas
  lv: uzņēmējdarbība
  mt: intraprenditorija
  nl: ondernemerschap
  pl: przedsiębiorczość
  pt: empreendedorismo
  ro: antreprenoriat
  sk: podnikavosť
  sl: podjetništvo
  sv: entreprenörskap
  see: startup, entrepreneur, company, business incubator, starting a business

starting a business:
  bg: създаване на фирма
  cs: zahájení podnikání
  da: starte virksomhed, starte firma
  de: Existenzgründung, Firma gründen, ?Gründung
  el: ίδρυση επιχείρησης
  en: start a business
  es: montar una empresa
  et: ettevõtte asutamine
  fi: perustaa yritys
  fr: création d'entreprise, créer son entreprise
  ga: gnó a bhunú
  hr: pokretanje posla
  hu: céget alapítani, cégalapítás, vállalkozást indítani
  it: aprire un'azienda
  lt: verslo steigimas
  lv: uzņēmējdarbības uzsākšana
  mt: ftuħ ta' negozju
  nl: bedrijf starten
  pl: zakładanie firmy
  pt: criar empresa
  ro: deschid firmă, înființare firmă
  sk: začatie podnikania
  sl: zagon podjetja
  sv: starta företag, nyföretagande
  see: startup, entrepreneurship, new businesses, business incubator, entrepreneur

manufacturer:
  bg: производител
  cs: výrobce, producent
  da: producent, fabrikant, produktionsvirksomhed
  de: Hersteller, Produzent
  el: κατασκευαστής, παραγωγός προϊόντων, κατασκευάστρια εταιρεία
  en: manufacturer, manufacturers, producer, maker
  es: fabricante, fabricantes, productor
  et: tootja, valmistaja, tootmisettevõte
  fi: valmistaja, tuottaja, tuotantoyritys
  fr: fabricant, constructeur, producteur
  ga: déantóir, monaróir, déantóirí, déantóra, monaróirí, monaróra
  hr: proizvođač
  hu: gyártó, termelő, előállító
  it: produttore, fabbricante, costruttore, produttrice, casa produttrice
  lt: gamintojas
  lv: ražotājs
  mt: manifattur, fabbrikant, produttur
  nl: fabrikant, producent
  pl: producent, wytwórca, producenci, wytwórnia
  pt: fabricante, fabricantes, produtor
  ro: producător, fabricant, fabricanți, fabricant de
  sk: výrobca, výrobcovia, producent
  sl: proizvajalec, izdelovalec, proizvajalci, izdelovalca
  sv: tillverkare, producent, tillverkande företag
  see: manufacturing, company, supplier
  see en: OEM

chamber of commerce:
  bg: търговска камара, стопанска камара
  cs: hospodářská komora, obchodní komora
  da: handelskammer
  de: Industrie- und Handelskammer, IHK
  el: εμπορικό επιμελητήριο, επιμελητήριο, επιμελητήρια
  en: chamber of commerce
  es: cámara de comercio
  et: kaubandus-tööstuskoda, kaubanduskoda
  fi: kauppakamari
  fr: chambre de commerce, CCI
  ga: cumann tráchtála
  hr: gospodarska komora
  hu: kereskedelmi és iparkamara, iparkamara, iparkamarák
  it: camera di commercio, CCIAA, camere di commercio
  lt: prekybos rūmai, pramonės ir amatų rūmai
  lv: tirdzniecības kamera
  mt: kamra tal-kummerċ
  nl: kamer van koophandel, KvK
  pl: izba gospodarcza, izba handlowa
  pt: câmara de comércio
  ro: cameră de comerț
  sk: obchodná komora, priemyselná komora
  sl: gospodarska zbornica, trgovinska zbornica
  sv: handelskammare
  see: company, trade, business association, employers' association
  see da: erhvervsfremme
  see de: Handwerkskammer
  see el: ΕΒΕΑ
  see es: CEOE
  see fr: chambre de métiers, CMA, MEDEF
  see hr: obrtnička komora
  see it: Confindustria
  see lv: LTRK
  see mt: Malta Chamber
  see pt: CIP
  see ro: CCIR
  see sl: obrtna zbornica

business association:
  bg: бизнес асоциация
  cs: podnikatelská asociace
  da: brancheforening
  de: Wirtschaftsverband, Branchenverband
  el: επιχειρηματικός σύνδεσμος
  en: business association, trade association
  es: asociación empresarial
  et: erialaliit, erialaliidu
  fi: toimialajärjestö
  fr: fédération professionnelle
  ga: comhlachas gnó
  hr: poslovno udruženje
  hu: szakmai szövetség
  it: associazione di categoria
  lt: verslo asociacija
  lv: nozares asociācija
  mt: assoċjazzjoni tan-negozju
  nl: brancheorganisatie
  pl: organizacja branżowa
  pt: associação empresarial, associações empresariais
  ro: asociație de afaceri
  sk: podnikateľské združenie
  sl: poslovno združenje
  sv: branschorganisation
  see: chamber of commerce, employers' association

automotive industry:
  bg: автомобилна промишленост, автомобилостроене
  cs: automobilový průmysl, automotive, autoprůmysl
  da: bilindustri
  de: Automobilindustrie, Autoindustrie
  el: αυτοκινητοβιομηχανία
  en: automotive industry, automotive, car industry
  es: industria del automóvil, sector automoción, automoción, automovilístico, sector del automóvil
  et: autotööstus
  fi: autoteollisuus, autoteollisuuden
  fr: industrie automobile
  ga: tionscal na ngluaisteán
  hr: automobilska industrija
  hu: autóipar, járműipar
  it: industria automobilistica, settore automobilistico, automotive
  lt: automobilių pramonė
  lv: autobūve, autorūpniecība
  mt: industrija tal-karozzi, industrija awtomobilistika
  nl: auto-industrie, automobielindustrie
  pl: przemysł motoryzacyjny, motoryzacja, branża motoryzacyjna, automotive
  pt: indústria automóvel, setor automóvel, indústria automobilística
  ro: industria auto, industria automobilelor
  sk: automobilový priemysel, automotive, autopriemysel
  sl: avtomobilska industrija
  sv: bilindustri, fordonsindustri
  see: industry, car, manufacturing, car manufacturer, Catena-X
  broader: industry
  see de: Automobilzulieferer
  see fr: Renault, équipementier automobile
  see it: Fiat
  see pt: Autoeuropa
  see ro: Dacia

car manufacturer:
  bg: производител на автомобили
  cs: automobilka, automobilek
  da: bilproducent
  de: Autohersteller
  el: κατασκευαστής αυτοκινήτων
  en: car manufacturer, car maker, carmakers
  es: fabricante de coches
  et: autotootja
  fi: autonvalmistaja
  fr: constructeur automobile
  ga: déantóir gluaisteán
  hr: proizvođač automobila
  hu: autógyár, autógyártó
  it: casa automobilistica
  lt: automobilių gamintojas
  lv: autoražotājs
  mt: manifattur tal-karozzi
  nl: autofabrikant, autobouwer
  pl: producent samochodów
  pt: fabricante de automóveis
  ro: producător auto, constructor auto
  sk: automobilka, automobiliek
  sl: proizvajalec avtomobilov
  sv: biltillverkare
  see: automotive industry, car make
  broader: automotive industry

shipbuilding:
  bg: корабостроене
  cs: stavba lodí
  da: skibsbygning
  de: Schiffbau
  el: ναυπηγική
  en: shipbuilding
  es: construcción naval, constructor naval
  et: laevaehitus, laevaehitused
  fi: laivanrakennus, laivanrakennuksen
  fr: construction navale, construire des bateaux
  ga: longthógáil, longthógála
  hr: brodogradnja
  hu: hajóépítés
  it: cantieristica navale
  lt: laivų statyba
  lv: kuģubūve
  mt: bini ta' vapuri
  nl: scheepsbouw
  pl: przemysł stoczniowy
  pt: construção naval
  ro: construcții navale
  sk: stavba lodí
  sl: ladjedelništvo
  sv: skeppsbyggeri
  see: industry, ship, shipyard, dry dock
  broader: industry
  see da: bådebygger
  see fi: veneenrakennus, veneenrakennuksen
  see nl: jachtbouw
  see sv: båtbyggeri

shipyard:
  bg: корабостроителница
  cs: loděnice
  da: skibsværft, værft
  de: Werft
  el: ναυπηγείο
  en: shipyard
  es: astillero
  et: laevatehas, laevatehased
  fi: telakka
  fr: chantier naval
  ga: longchlós
  hr: brodogradilište
  hu: hajógyár
  it: cantiere navale
  lt: laivų statykla
  lv: kuģu būvētava
  mt: tarzna
  nl: scheepswerf, scheepswerven
  pl: stocznia
  pt: estaleiro naval, estaleiros navais
  ro: șantier naval
  sk: lodenica
  sl: ladjedelnica
  sv: varv, skeppsvarv
  see: shipbuilding, dry dock

food industry:
  bg: хранително-вкусова промишленост, производство на храни
  cs: potravinářský průmysl, potravinářství
  da: fødevareindustri, fødevareproduktion
  de: Lebensmittelindustrie, Lebensmittelproduktion, Ernährungswirtschaft
  el: βιομηχανία τροφίμων, βιομηχανία τροφίμων και ποτών
  en: food industry, food processing, food manufacturer, food company, food producers
  es: industria alimentaria, agroalimentario, agroindustria
  et: toiduainetööstus, toidutööstus
  fi: elintarviketeollisuus, elintarviketeollisuuden
  fr: industrie agroalimentaire, agroalimentaire, agro-alimentaire, IAA, transformation alimentaire
  ga: tionscal an bhia, próiseáil bia
  hr: prehrambena industrija
  hu: élelmiszeripar
  it: industria alimentare, settore alimentare, agroalimentare, industrie alimentari, agroalimentari
  lt: maisto pramonė, maisto perdirbimas
  lv: pārtikas rūpniecība, pārtikas ražošana
  mt: industrija tal-ikel, ipproċessar tal-ikel
  nl: voedingsindustrie, voedingsmiddelenindustrie
  pl: przemysł spożywczy, przetwórstwo spożywcze
  pt: indústria alimentar, agroalimentar, indústria alimentícia
  ro: industria alimentară, procesarea alimentelor, procesator alimentar
  sk: potravinársky priemysel, potravinárstvo
  sl: živilska industrija, živilskopredelovalna industrija
  sv: livsmedelsindustri, livsmedelsproduktion
  see: food, industry
  broader: industry
  see de: Getränkeindustrie
  see en: beverage industry
  see es: industria de bebidas
  see fi: juomateollisuus, juomateollisuuden
  see hu: italgyártás
  see pt: indústria de bebidas

defence industry:
  bg: отбранителна промишленост, военна промишленост
  cs: obranný průmysl, zbrojní průmysl
  da: forsvarsindustri, våbenindustri
  de: Rüstungsindustrie, Verteidigungsindustrie
  el: αμυντική βιομηχανία
  en: defence industry, arms industry, arms manufacturer, defense industry
  es: industria de defensa, industria armamentística, industria militar
  et: kaitsetööstus
  fi: puolustusteollisuus, puolustusteollisuuden
  fr: industrie de défense
  ga: tionscal cosanta
  hr: obrambena industrija, vojna industrija
  hu: védelmi ipar, hadiipar
  it: industria della difesa, industria degli armamenti, industria bellica
  lt: gynybos pramonė, ginklų pramonė
  lv: aizsardzības rūpniecība, aizsardzības industrija
  mt: industrija tad-difiża
  nl: defensie-industrie, wapenindustrie
  pl: przemysł obronny, przemysł zbrojeniowy
  pt: indústria de defesa, indústria de armamento, indústria militar
  ro: industria de apărare
  sk: obranný priemysel, zbrojársky priemysel
  sl: obrambna industrija, orožarska industrija
  sv: försvarsindustri, vapenindustri
  see: armed forces, industry, dual-use goods
  broader: industry
  see de: Sicherheitsindustrie
  see es: armamento
  see fr: armement
  see it: armamenti
  see pt: armamento
  see ro: armament, Romarm

engine:
  bg: двигател
  cs: motor
  da: motor
  de: Motor
  el: κινητήρας, μοτέρ
  en: engine, engines, ?motor
  es: motor
  et: mootor
  fi: moottori
  fr: ?moteur
  ga: inneall, innill
  hr: ?motor
  hu: motor
  it: motore
  lt: variklis
  lv: dzinējs, motors
  mt: magna tal-karozza
  nl: ?motor
  pl: silnik
  pt: motor, motores
  ro: motor, motoare
  sk: motor
  sl: ?motor, motorji
  sv: motor, motorer
  see: machine, component, vehicle, electric motor, pump, turbine
  see da: forbrændingsmotor, gearkasse
  see de: Antrieb, Getriebe
  see el: μηχανή εσωτερικής καύσης
  see en: drive system
  see es: bomba hidráulica, bombas de agua
  see et: diiselmootor
  see fi: vaihteisto
  see fr: pompe hydraulique
  see hr: motor s unutarnjim izgaranjem, pogonski
  see hu: hajtómű, hajtóművek
  see mt: magna tal-kombustjoni
  see nl: aandrijving
  see pl: napęd
  see pt: motor de combustão, bomba de água
  see ro: motor cu ardere
  see sl: motor z notranjim zgorevanjem, pogon
  see sv: förbränningsmotor, drivlina, växellåda

electric motor:
  bg: електродвигател, електромотор
  cs: elektromotor
  da: elmotor
  de: Elektromotor
  el: ηλεκτροκινητήρας
  en: electric motor
  es: motor eléctrico
  et: elektrimootor
  fi: sähkömoottori
  fr: moteur électrique
  ga: mótar leictreach
  hr: elektromotor
  hu: villanymotor
  it: motore elettrico
  lt: elektros variklis
  lv: elektromotors
  mt: mutur elettriku, muturi elettriċi
  nl: elektromotor
  pl: silnik elektryczny
  pt: motor elétrico
  ro: motor electric
  sk: elektromotor
  sl: elektromotor
  sv: elmotor
  see: engine, pump, turbine
  broader: engine

measuring instrument:
  bg: измервателен уред, уред за измерване, измервателни уреди
  cs: měřicí přístroj, měřák, měřidlo
  da: måleinstrument, måleudstyr, måleapparat
  de: Messgerät
  el: όργανο μέτρησης, μετρητικά όργανα
  en: measuring instrument, measuring device
  es: instrumento de medida, aparatos de medición
  et: mõõteriist, mõõtevahend, mõõteriistad, mõõdik
  fi: mittalaite
  fr: instrument de mesure, appareil de mesure
  ga: ionstraim thomhais
  hr: mjerni instrument, mjerač
  hu: mérőműszer, mérőeszköz, műszer
  it: strumento di misura
  lt: matavimo prietaisas, matuoklis
  lv: mērinstruments, mērītājs
  mt: strument tal-kejl
  nl: meetinstrument, meetapparatuur
  pl: przyrząd pomiarowy, miernik elektryczny
  pt: instrumento de medição, aparelho de medida
  ro: instrument de măsură, aparate de măsură
  sk: merací prístroj, meradlo, merač, meradiel
  sl: merilni instrument, merilna naprava, merilnik
  sv: mätinstrument, mätare
  see: sensor, quality control, calibration, metrology, measurement
  see bg: везна
  see cs: váha
  see de: Waage
  see el: ζυγαριά, ζυγός
  see en: weighing scale
  see es: báscula
  see et: kaal, kaalud
  see fi: mitata, vaaka
  see hr: vaga
  see hu: mérni
  see lt: svarstyklės
  see lv: svari
  see mt: miżien, mwieżen
  see nl: ijking, weegschaal
  see ro: cântar
  see sl: tehtnica
  see sv: mäta

calibration:
  bg: калибриране
  cs: kalibrace, kalibrovat
  da: kalibrering
  de: Kalibrierung
  el: διακρίβωση
  en: calibration
  es: calibración, calibrar
  et: kalibreerimine
  fi: kalibrointi, kalibroinnin
  fr: étalonnage, étalonner
  ga: calabrú, calabraithe
  hr: umjeravanje, kalibracija
  hu: kalibrálás
  it: taratura, calibrazione
  lt: kalibravimas
  lv: kalibrēšana
  mt: kalibrazzjoni
  nl: kalibratie
  pl: kalibracja, wzorcowanie, kalibrować
  pt: calibração, calibrar
  ro: calibrare, etalonare
  sk: kalibrácia, kalibrovať, kalibrácií
  sl: umerjanje, kalibracija
  sv: kalibrering
  see: measuring instrument, metrology, measurement

metrology:
  bg: метрология
  cs: metrologie
  da: metrologi
  de: Messtechnik, Metrologie
  el: μετρολογία
  en: metrology
  es: metrología
  et: metroloogia
  fi: mittaustekniikka
  fr: métrologie
  ga: méadreolaíocht
  hr: mjeriteljstvo
  hu: metrológia
  it: metrologia
  lt: metrologija
  lv: metroloģija
  mt: metroloġija
  nl: meettechniek, metrologie
  pl: metrologia
  pt: metrologia
  ro: metrologie
  sk: metrológia
  sl: meroslovje
  sv: mätteknik
  see: measuring instrument, calibration, legal metrology, measurement

laser:
  bg: лазер
  cs: laser
  da: laser
  de: Laser, Lasertechnik
  el: λέιζερ
  en: laser
  es: láser, láseres
  et: laser
  fi: laser
  fr: laser, lasers
  ga: léasar
  hr: laser
  hu: lézer
  it: laser
  lt: lazeris
  lv: lāzers
  mt: lejżer
  nl: laser
  pl: laser
  pt: laser
  ro: laser
  sk: laser
  sl: laser
  sv: laser
  see: machine tool, physics, optics, photonics
  see es: corte láser

optics:
  bg: оптика
  cs: optika
  da: optik
  de: Optik
  el: οπτική
  en: optics
  es: óptica física
  et: optika
  fi: optiikka
  fr: optique
  ga: optaic
  hr: optika
  hu: optika, optikai
  it: ottica
  lt: optika
  lv: optika
  mt: ottika
  nl: optica
  pl: optyka
  pt: ótica física
  ro: optică
  sk: optika
  sl: optika
  sv: optik
  see: laser, photonics

photonics:
  bg: фотоника
  cs: fotonika
  da: fotonik
  de: Photonik
  el: φωτονική
  en: photonics
  es: fotónica
  et: fotoonika
  fi: fotoniikka
  fr: photonique
  ga: fótónaic
  hr: fotonika
  hu: fotonika, fotonikai
  it: fotonica
  lt: fotonika
  lv: fotonika
  mt: fotonika
  nl: fotonica
  pl: fotonika
  pt: fotónica
  ro: fotonică
  sk: fotonika
  sl: fotonika
  sv: fotonik
  see: laser, optics

household appliance:
  bg: домакински уреди, битова техника, домакински електроуреди
  cs: domácí spotřebič, elektrospotřebič, bílá technika
  da: husholdningsapparat, hvidevarer, hårde hvidevarer
  de: Haushaltsgerät, Elektrogerät
  el: οικιακή συσκευή, ηλεκτρικές συσκευές
  en: household appliance, white goods, appliances
  es: electrodoméstico, electrodomésticos, aparato eléctrico
  et: kodumasin, kodutehnika
  fi: kodinkone, kodinkoneet, kodintekniikka
  fr: électroménager, appareil électroménager, appareils ménagers
  ga: fearas tí, earraí leictreacha
  hr: kućanski aparat, bijela tehnika
  hu: háztartási gép, háztartási készülék
  it: elettrodomestico, elettrodomestici
  lt: buitinė technika, buitiniai prietaisai
  lv: sadzīves tehnika, mājsaimniecības ierīces
  mt: apparat domestiku, apparat elettriku tad-dar
  nl: huishoudapparaat, huishoudelijke apparaten, witgoed, huishoudtoestel
  pl: sprzęt AGD, AGD, urządzenia gospodarstwa domowego
  pt: eletrodoméstico, eletrodomésticos
  ro: electrocasnice, aparat electrocasnic
  sk: domáci spotrebič, elektrospotrebič, biela technika
  sl: gospodinjski aparat, bela tehnika
  sv: hushållsapparat, vitvaror
  see: electronics, energy label, product, washing machine, refrigerator
  see bg: пералня уред, съдомиялна, прахосмукачка
  see cs: myčka, vysavač
  see da: støvsuger, opvaskemaskine
  see de: Unterhaltungselektronik
  see el: κουζίνα
  see en: consumer electronics
  see et: nõudepesumasin, pliidid
  see fi: kodinelektroniikka, pölynimuri
  see fr: électronique grand public
  see ga: miasniteoir
  see hr: perilica posuđa, usisavač
  see hu: szórakoztató elektronika, porszívó
  see lt: buitinės technikos parduotuvė, indaplovė
  see lv: sadzīves tehnikas veikals, trauku mašīna
  see pt: máquina da loiça
  see ro: mașină de spălat vase, aragaz
  see sk: umývačka, vysávač
  see sl: pomivalni stroj, sesalnik
  see sv: hemelektronik, dammsugare

toy:
  bg: играчки
  cs: hračka, hračky, hraček
  da: legetøj
  de: Spielzeug, Spielwaren, Spielsachen
  el: παιχνίδι, παιχνίδια
  en: toy, toys
  es: juguete, juguetes
  et: mänguasi, mänguasjad, lelu
  fi: lelu, lelut
  fr: jouet, jouets
  ga: bréagán, bréagáin
  hr: igračka, igračke, igračaka
  hu: játékszer, játékok gyerekeknek
  it: giocattolo, giocattoli
  lt: žaislas, žaislai
  lv: rotaļlieta, rotaļlietas
  mt: ġugarell, ġugarelli
  nl: speelgoed
  pl: zabawka, zabawki, zabawek, zabawki dla dzieci
  pt: brinquedo, brinquedos
  ro: jucărie, jucării
  sk: hračka, hračky, hračiek
  sl: igrača, igrače
  sv: leksak, leksaker
  see: product safety, product, toy shop, toy library
  see bg: детски стоки, лего, кукла
  see cs: stavebnice, panenka, lego, panenek
  see da: dukker, LEGO
  see de: Puppe
  see en: doll
  see es: muñeca
  see fi: nukke
  see fr: poupée
  see hr: lego, lutka
  see hu: játékbaba, játékbabák
  see it: giochi per bambini piccoli, bambola
  see pl: lalka, klocki, lalek
  see pt: boneca
  see ro: păpușă
  see sk: stavebnica, bábika, lego
  see sl: kocke, punčka

cosmetics:
  bg: козметика, козметични продукти
  cs: kosmetika, kosmetický
  da: kosmetik
  de: Kosmetik
  el: καλλυντικά
  en: cosmetics, beauty products
  es: cosméticos, cosmética, productos de belleza
  et: kosmeetika, kosmeetikatooted
  fi: kosmetiikka
  fr: cosmétique, produits cosmétiques, produits de beauté
  ga: cosmaidí
  hr: kozmetika, kozmetički proizvodi
  hu: kozmetikum, kozmetikai termék, kozmetikumok
  it: cosmetici, prodotti cosmetici, prodotti di bellezza
  lt: kosmetika
  lv: kosmētika
  mt: kożmetiċi
  nl: cosmetica
  pl: kosmetyki
  pt: cosméticos, produtos cosméticos, produtos de beleza
  ro: cosmetice, produse cosmetice
  sk: kozmetika, kozmetický
  sl: kozmetika, kozmetični izdelki
  sv: kosmetika
  see: product, chemical industry, perfumery
  see bg: парфюм, крем, грим
  see cs: parfém, krém, make-up
  see da: plejeprodukter, makeup, shampoo, parfume, creme
  see de: Körperpflegemittel, Shampoo, Schminke
  see el: άρωμα, μακιγιάζ
  see en: personal care products, makeup
  see es: maquillaje
  see et: parfüüm, meik, nahahooldus
  see fi: meikki, shampoo, hajuvesi, hajuveden
  see fr: maquillage
  see ga: smideadh, cumhrán, cumhráin
  see hr: parfem, krema, šminka
  see hu: smink, sampon, parfümök
  see lt: kvepalai, makiažas
  see lv: smaržas, parfimērija
  see mt: makeup, fwieħa
  see nl: make-up, shampoo
  see pl: makijaż
  see pt: maquilhagem, maquiagem
  see ro: machiaj, farduri
  see sk: krém
  see sl: krema, ličila
  see sv: hygienprodukter, smink, schampo, parfym

second-hand goods:
  bg: стоки втора употреба, втора ръка, втора употреба, употребявано, секънд хенд
  cs: použité zboží, second hand, z druhé ruky, použité
  da: brugte varer, brugt, second hand
  de: Gebrauchtwaren, Secondhand, gebraucht, gebraucht kaufen, aus zweiter Hand
  el: μεταχειρισμένα είδη, μεταχειρισμένα, δεύτερο χέρι
  en: second-hand goods, used goods, second-hand, used items, pre-owned
  es: artículos de segunda mano, productos usados, segunda mano, ?usado
  et: kasutatud kaup, kasutatud, second hand
  fi: käytetty tavara, second hand, käytetty, kierrätystavara
  fr: produits d'occasion, seconde main, ?occasion
  ga: earraí athláimhe
  hr: rabljena roba, second hand, rabljeno, polovno, iz druge ruke
  hu: használt cikk, használtcikk, használt
  it: articoli usati, seconda mano, usato, oggetti usati
  lt: naudoti daiktai, naudotos prekės, sendaikčiai
  lv: lietotas preces, second hand, lietots
  mt: oġġetti użati, second hand, użat, oġġetti second hand
  nl: tweedehands, ?gebruikt
  pl: rzeczy używane, towary używane, ?używane, z drugiej ręki, second hand
  pt: artigos em segunda mão, produtos usados, segunda mão, usados
  ro: produse second hand, lucruri folosite, second-hand, la mâna a doua, folosit
  sk: použitý tovar, second hand, z druhej ruky, použité
  sl: rabljeno blago, rabljeni izdelki, rabljeno, iz druge roke, second hand
  sv: begagnade varor, second hand, begagnat, secondhand
  see: used car, repair, circular economy, charity shop, second-hand shop, flea market, product reuse
  see cs: bazar, bazoš
  see da: DBA, loppefund
  see de: Kleinanzeigen
  see fi: Tori.fi
  see ga: éadaí athláimhe
  see hu: használtruha, Jófogás, antikvárium
  see lt: dėvėti drabužiai, dėvėti rūbai, padėvėti drabužiai
  see lv: humpalas
  see pl: OLX
  see pt: OLX
  see ro: OLX
  see sk: bazár, bazoš
  see sv: Blocket

trademark:
  bg: търговска марка, защита на марка
  cs: ochranná známka, ochranných známek
  da: varemærke, registrere varemærke
  de: Markenschutz, Markenanmeldung, ?Marke, Warenzeichen
  el: εμπορικό σήμα
  en: trademark, register trademark
  es: marca registrada, marca comercial, registrar una marca
  et: kaubamärk, kaubamärgid
  fi: tavaramerkki, rekisteröidä tavaramerkki
  fr: marque commerciale, marque déposée, dépôt de marque, déposer une marque
  ga: trádmharc, trádmharcanna
  hr: žig, zaštitni znak, zaštita imena
  hu: védjegy, védjegyet bejegyezni
  it: marchio, marchio registrato, registrare un marchio
  lt: prekės ženklas, prekių ženklas
  lv: preču zīme
  mt: trademark, marka kummerċjali
  nl: handelsmerk, merkregistratie, ?merk
  pl: znak towarowy, marka handlowa, zastrzec nazwę, marek handlowych
  pt: marca registada, marca comercial, registar marca
  ro: marcă înregistrată, marcă comercială, înregistrare marcă
  sk: ochranná známka, ochranných známok
  sl: blagovna znamka, zaščita imena
  sv: registrera varumärke, ?varumärke
  see: patent, product, registered design, brand
  see de: Markenrecht
  see es: OEPM
  see fi: PRH
  see fr: INPI
  see it: UIBM
  see mt: ditta kummerċjali
  see pt: INPI
  see ro: OSIM
  see sv: PRV
  broader: intellectual property

brand:
  bg: марка
  cs: ?značka
  da: mærkevare
  de: ?Marke
  el: μάρκα, brand
  en: brand, brand name
  es: ?marcas
  et: bränd, brändi
  fi: brändi
  fr: marques
  ga: branda, brandaí
  hr: robna marka, brend, ?marka
  hu: márka, márkák, márkanév
  it: ?brand
  lt: brendas
  lv: zīmols, brends
  mt: brand
  nl: ?merk, merknaam
  pl: ?marka
  pt: ?marcas, ?marca
  ro: brand, ?mărci, ?brand-uri
  sk: značka výrobku, ?značka
  sl: ?znamka
  sv: ?varumärke
  see: trademark, marketing, registered design

registered design:
  bg: промишлен дизайн
  cs: průmyslový vzor
  da: designbeskyttelse
  de: Geschmacksmuster
  el: βιομηχανικό σχέδιο
  en: registered design
  es: diseño industrial registrado
  et: tööstusdisainilahendus, tööstusdisainilahendused
  fi: mallisuoja
  fr: dessins et modèles
  ga: dearadh cláraithe
  hr: zaštita industrijskog dizajna
  hu: formatervezésiminta-oltalom, formatervezésiminta-oltalmi
  it: disegni e modelli
  lt: dizaino registracija
  lv: dizainparaugs
  mt: disinn reġistrat
  nl: modelbescherming
  pl: wzór przemysłowy
  pt: desenho industrial registado
  ro: desen industrial înregistrat
  sk: priemyselný vzor
  sl: registriran model
  sv: mönsterskydd
  see: trademark, intellectual property, product design, brand
  broader: intellectual property

nanotechnology:
  bg: нанотехнологии
  cs: nanotechnologie
  da: nanoteknologi
  de: Nanotechnologie
  el: νανοτεχνολογία
  en: nanotechnology
  es: nanotecnología
  et: nanotehnoloogia
  fi: nanoteknologia
  fr: nanotechnologie
  ga: nanaitheicneolaíocht, nanaitheicneolaíochta
  hr: nanotehnologija
  hu: nanotechnológia, nanotechnológiai
  it: nanotecnologia
  lt: nanotechnologija
  lv: nanotehnoloģija
  mt: nanoteknoloġija
  nl: nanotechnologie
  pl: nanotechnologia
  pt: nanotecnologia
  ro: nanotehnologie
  sk: nanotechnológia
  sl: nanotehnologija
  sv: nanoteknik
  see: material, research, nanomaterials
  see en: advanced materials

nanomaterials:
  bg: наноматериали
  cs: nanomateriály
  da: nanomaterialer
  de: Nanomaterialien
  el: νανοϋλικά
  en: nanomaterials
  es: nanomateriales
  et: nanomaterjalid
  fi: nanomateriaalit
  fr: nanomatériaux
  ga: nana-ábhair
  hr: nanomaterijali
  hu: nanoanyagok
  it: nanomateriali
  lt: nanomedžiagos
  lv: nanomateriāli
  mt: nanomaterjali
  nl: nanomaterialen
  pl: nanomateriały
  pt: nanomateriais
  ro: nanomateriale
  sk: nanomateriály
  sl: nanomateriali
  sv: nanomaterial
  see: nanotechnology, material

business directory:
  bg: фирмен каталог, бизнес указател, списък с фирми
  cs: katalog firem, databáze firem, seznam firem
  da: virksomhedsliste, firmakatalog, firmaliste, de gule sider
  de: Branchenbuch, Firmenverzeichnis, Branchenverzeichnis, Gelbe Seiten, Firmenliste, Unternehmensverzeichnis, Firmensuche, Firmenadressen
  el: επαγγελματικός κατάλογος, κατάλογος επιχειρήσεων, χρυσός οδηγός, λίστα εταιρειών
  en: business directory, company directory, yellow pages, list of companies, local businesses
  es: directorio de empresas, guía de empresas, Páginas Amarillas, listado de empresas
  et: ettevõtete kataloog, firmakataloog, ettevõtete otsing, kollased lehed
  fi: yrityshakemisto, yritysluettelo, yrityshaku, yrityshaun, keltaiset sivut
  fr: annuaire d'entreprises, annuaire professionnel, Pages Jaunes, annuaire pro
  ga: eolaire gnó
  hr: imenik tvrtki, poslovni imenik, popis tvrtki, popis firmi
  hu: cégkatalógus, céglista, szaknévsor, cégkereső, aranyoldalak
  it: elenco aziende, Pagine Gialle, elenco imprese, elenco attività
  lt: įmonių katalogas, verslo katalogas, įmonių paieška, įmonių sąrašas
  lv: uzņēmumu katalogs, uzņēmumu saraksts, uzņēmumu meklēšana
  mt: direttorju tan-negozji, Yellow Pages, lista ta' kumpaniji
  nl: bedrijvengids, bedrijvenlijst, gouden gids, lijst van bedrijven
  pl: katalog firm, baza firm, lista firm, spis firm
  pt: diretório de empresas, Páginas Amarelas, lista de empresas
  ro: catalog de firme, lista firmelor, Pagini Aurii, căutare firme
  sk: katalóg firiem, databáza firiem, zoznam firiem
  sl: poslovni imenik, seznam podjetij, seznam firm
  sv: företagskatalog, företagslista, branschregister, lista över företag, gula sidorna
  see: company, company register, active businesses
  see da: krak
  see el: επιχειρήσεις κοντά
  see es: empresas por sector
  see fi: Fonecta
  see lt: Rekvizitai
  see lv: firmas.lv, Lursoft
  see pl: panorama firm
  see ro: firme din România
  see sl: Bizi
  see sv: allabolag, företagsregister sök

returns:
  bg: връщане на стока, връщане, върна стока
  cs: vrácení zboží, vratka, vrátit zboží, vratek
  da: returnering, returvare, returnere, retur, sende tilbage
  de: Retoure, Rücksendung, zurückgeben, ?Rückgabe, zurückschicken
  el: επιστροφή προϊόντος, επιστροφές προϊόντων, επιστροφή
  en: product return, returned goods, ?returns, return an item, send back
  es: devolución de productos, devoluciones, ?devolver, ?devolución, devolver un producto
  et: kauba tagastamine, tagastus, tagastamine, tagastused, tagastamise
  fi: tuotepalautus, palautus, palauttaa, palautukset, tuotepalautuksen
  fr: retour produit, retour de marchandises, ?retours, retourner un article
  ga: earraí aischurtha, earraí a thabhairt, aischur
  hr: povrat robe, vraćanje robe, povrat
  hu: termékvisszaküldés, visszáru, visszaküldés, visszaküldeni, visszáruk
  it: reso prodotto, restituzione merce, ?reso, restituire un prodotto, ?restituzione
  lt: prekių grąžinimas, grąžinimas, grąžinti prekę
  lv: preču atgriešana, preces atdošana, atgriešana, atgriezt preci
  mt: ritorn ta' prodotti, ritorn
  nl: retourzending, retourneren, ?retour, terugsturen
  pl: zwrot towaru, ?zwroty, oddać towar
  pt: devolução de produtos, devoluções, ?devolver, ?devolução, devolver um produto
  ro: retur produse, returnarea produselor, retururi, ?retur, ?returnare, returnez produs
  sk: vrátenie tovaru, vrátiť tovar
  sl: vračilo blaga, vračila, vrniti blago
  sv: produktretur, retur av varor, returnera, retur, lämna tillbaka
  see: online shop, guarantee, complaint, consumer complaint, reverse logistics
  see cs: reklamovat
  see da: bytte vare
  see de: Umtausch
  see fi: vaihto-oikeus
  see mt: refund ta' prodott
  see nl: ruilen van aankoop
  see pt: logística inversa
  see sk: reklamovať, reklamácií
  see sl: reklamirati
  see sv: byta vara

order:
  bg: поръчка, поръчки, поръчвам, поръчай
  cs: objednávka, objednávky, objednat, objednávat, objednávek
  da: ordre, bestilling, bestille
  de: Bestellung, Auftragseingang, ?Aufträge
  el: παραγγελία, παραγγελίες, παραγγέλνω
  en: incoming orders, ?order, place an order
  es: pedido, pedidos, hacer un pedido, ?encargo
  et: tellimus, tellimused, tellimine, tellimise
  fi: tilaus, tilaukset, tilata
  fr: commande, carnet de commandes, passer commande
  ga: ordú earraí, orduithe, ordú, ordaithe
  hr: narudžba, narudžbe, naručiti, naručivanje
  hu: megrendelés, ?rendelés, rendelni
  it: ordinazione, ?ordine, ?ordini, ?ordinare, effettuare un ordine
  lt: užsakymas, užsakymai, užsakyti
  lv: pasūtījums, pasūtījumi, pasūtīt, pasūtīšana
  mt: ordnijiet, tordna
  nl: bestelling, order
  pl: zamówienie, zamówienia klientów, zamawiać, zamówić, zamówienie online
  pt: encomenda, fazer encomenda
  ro: comandă, comenzi, comandă online
  sk: objednávka, objednávky, objednať, objednávok
  sl: naročilo, naročila, naročiti, naročati
  sv: beställning, orderingång, beställa, order, ordrar
  see: purchasing, online shop, invoice, order management

order management:
  bg: управление на поръчки
  cs: správa objednávek
  da: ordrestyring
  de: Auftragsverwaltung
  el: διαχείριση παραγγελιών
  en: order management
  es: gestión de pedidos
  et: tellimuste haldus
  fi: tilausten hallinta
  fr: gestion des commandes
  ga: bainistíocht orduithe
  hr: upravljanje narudžbama
  hu: rendeléskezelés
  it: gestione ordini
  lt: užsakymų valdymas
  lv: pasūtījumu pārvaldība
  mt: ġestjoni tal-ordnijiet
  nl: orderbeheer
  pl: zarządzanie zamówieniami
  pt: gestão de encomendas
  ro: gestionarea comenzilor
  sk: správa objednávok
  sl: upravljanje naročil
  sv: orderhantering
  see: order, enterprise resource planning

competitiveness:
  bg: конкурентоспособност, конкурентен, конкурентни
  cs: konkurenceschopnost, konkurenční
  da: konkurrenceevne
  de: Wettbewerbsfähigkeit
  el: ανταγωνιστικότητα
  en: competitiveness
  es: competitividad
  et: konkurentsivõime
  fi: kilpailukyky
  fr: compétitivité
  ga: iomaíochas, iomaíochais
  hr: konkurentnost, konkurentan
  hu: versenyképesség
  it: competitività
  lt: konkurencingumas
  lv: konkurētspēja
  mt: kompetittività
  nl: concurrentievermogen
  pl: konkurencyjność, konkurencyjny
  pt: competitividade
  ro: competitivitate
  sk: konkurencieschopnosť
  sl: konkurenčnost, konkurenčen
  sv: konkurrenskraft
  see: economy, company, productivity, labour productivity
  see bg: конкуренция
  see cs: konkurence
  see hr: konkurencija
  see sk: konkurencia, konkurencií
  see sl: konkurenca

productivity:
  bg: производителност
  cs: produktivita
  da: produktivitet
  de: Produktivität
  el: παραγωγικότητα
  en: productivity
  es: productividad
  et: tootlikkus
  fi: tuottavuus, tuottavuuden
  fr: productivité
  ga: táirgiúlacht
  hr: produktivnost
  hu: termelékenység
  it: produttività
  lt: produktyvumas
  lv: produktivitāte
  mt: produttività
  nl: productiviteit
  pl: produktywność
  pt: produtividade
  ro: productivitate
  sk: produktivita
  sl: produktivnost
  sv: produktivitet
  see: competitiveness, efficiency, labour productivity

industrial internet of things:
  bg: промишлен интернет на нещата, свързани машини
  cs: průmyslový internet věcí, IIoT, propojené stroje
  da: industrielt IoT, IIoT, forbundne maskiner
  de: industrielles Internet der Dinge, IIoT, vernetzte Maschinen
  el: βιομηχανικό διαδίκτυο των πραγμάτων, IIoT
  en: industrial internet of things, industrial IoT, IIoT, connected machines
  es: internet industrial de las cosas, IIoT, máquinas conectadas
  et: tööstuslik asjade internet, IIoT
  fi: teollinen internet, IIoT, yhdistetyt koneet
  fr: internet industriel des objets, IIoT, machines connectées
  ga: idirlíon tionsclaíoch na rudaí nithiúla, IIoT
  hr: industrijski internet stvari, IIoT
  hu: ipari IoT, dolgok ipari internete, IIoT
  it: internet industriale delle cose, IIoT, macchine connesse
  lt: pramoninis daiktų internetas, IIoT
  lv: rūpnieciskais lietu internets, IIoT
  mt: internet industrijali tal-oġġetti, IIoT
  nl: industrieel internet der dingen, IIoT, verbonden machines
  pl: przemysłowy internet rzeczy, IIoT
  pt: internet industrial das coisas, IIoT, máquinas conectadas
  ro: internetul industrial al lucrurilor, IIoT
  sk: priemyselný internet vecí, IIoT
  sl: industrijski internet stvari, IIoT
  sv: industriellt internet, IIoT, uppkopplade maskiner
  see: Internet of Things, machine data, industry 4.0
  broader: Internet of Things

production downtime:
  bg: престой на производството
  cs: prostoj výroby
  da: produktionsstop, maskinstop, nedetid på maskiner
  de: Produktionsausfall, Maschinenstillstand
  el: διακοπή παραγωγής
  en: production downtime
  es: parada de producción
  et: tootmisseisak
  fi: tuotantokatkos, tuotantokatkoksen
  fr: arrêt de production
  ga: aga neamhfhónaimh táirgthe
  hr: zastoj proizvodnje
  hu: termelésleállás
  it: fermo di produzione
  lt: gamybos prastova
  lv: ražošanas dīkstāve
  mt: waqfien tal-produzzjoni
  nl: productiestilstand
  pl: przestój produkcji
  pt: paragem de produção
  ro: oprirea producției
  sk: prestoj výroby
  sl: zastoj proizvodnje
  sv: produktionsstopp
  see: maintenance, machine failure, predictive maintenance, overall equipment effectiveness, machine data

machine failure:
  bg: авария на машина
  cs: porucha stroje
  da: maskinnedbrud
  de: Maschinenausfall
  el: βλάβη μηχανήματος, βλάβη παραγωγής
  en: machine failure
  es: avería de máquina
  et: masinarike, masina rike
  fi: konerikko
  fr: panne de machine
  ga: cliseadh meaisín
  hr: kvar stroja
  hu: géphiba, géphibák
  it: guasto macchina
  lt: įrenginio gedimas
  lv: iekārtas bojājums
  mt: ħsara fil-magna
  nl: machinestoring
  pl: awaria maszyny
  pt: avaria de máquina
  ro: defecțiune utilaj
  sk: porucha stroja
  sl: okvara stroja
  sv: maskinhaveri
  see: production downtime, maintenance, overall equipment effectiveness, predictive maintenance, condition monitoring
  broader: production downtime

overall equipment effectiveness:
  bg: ефективност на оборудването, OEE
  cs: OEE
  da: OEE
  de: Anlageneffektivität, OEE
  el: OEE
  en: OEE, overall equipment effectiveness
  es: OEE
  et: OEE
  fi: OEE
  fr: TRS, OEE
  ga: OEE
  hr: OEE
  hu: OEE
  it: OEE
  lt: OEE
  lv: OEE
  mt: OEE
  nl: OEE
  pl: OEE
  pt: OEE
  ro: OEE
  sk: OEE
  sl: OEE
  sv: OEE
  see: production downtime, machine failure

supply shortage:
  bg: недостиг на суровини, прекъсване на доставките
  cs: výpadek dodávek, nedostatek materiálu
  da: leveranceproblemer, materialemangel
  de: Materialmangel
  el: έλλειψη προμηθειών, διαταραχή εφοδιαστικής αλυσίδας, ελλείψεις προϊόντων
  en: supply shortage, supply chain disruption, ?shortages
  es: desabastecimiento, interrupción del suministro, ?escasez, falta de suministro
  et: tarnehäire, materjalipuudus, tarneraskused
  fi: toimitusvaikeudet, materiaalipula, toimitusketjun häiriö
  fr: pénurie d'approvisionnement, rupture d'approvisionnement, ?pénurie
  ga: ganntanas soláthair, cur isteach ar an slabhra soláthair
  hr: nestašica materijala, poremećaj opskrbe
  hu: ellátási zavar, anyaghiány
  it: carenza di materiali, interruzione delle forniture, carenza di componenti, ?carenze
  lt: tiekimo sutrikimai, žaliavų trūkumas
  lv: piegādes traucējumi, materiālu trūkums
  mt: nuqqas ta' provvista, tfixkil fil-provvista
  nl: leveringsproblemen, materiaaltekort, verstoring toeleveringsketen
  pl: niedobór surowców, zakłócenia dostaw
  pt: escassez de abastecimento, rutura de abastecimento, escassez, rutura de stock
  ro: criză de materii prime, întreruperea aprovizionării, penurie, lipsă de stoc
  sk: výpadok dodávok, nedostatok materiálu
  sl: pomanjkanje materiala, motnje v dobavi
  sv: leveransstörning, materialbrist
  see: supply chain, raw material, supplier, supply chain risk, critical raw materials
  broader: supply chain risk

supply chain risk:
  bg: риск във веригата на доставки
  cs: riziko dodavatelského řetězce
  da: forsyningsrisiko, forsyningsrisici
  de: Lieferkettenrisiko
  el: κίνδυνος εφοδιαστικής αλυσίδας
  en: supply chain risk
  es: riesgo de la cadena de suministro
  et: tarneahela risk
  fi: toimitusketjuriski
  fr: risque fournisseur
  ga: riosca slabhra soláthair
  hr: rizik lanca opskrbe
  hu: ellátási kockázat
  it: rischio di fornitura
  lt: tiekimo grandinės rizika
  lv: piegādes ķēdes risks
  mt: riskju fil-katina tal-provvista
  nl: ketenrisico
  pl: ryzyko w łańcuchu dostaw
  pt: risco de fornecimento
  ro: risc de aprovizionare
  sk: riziko dodávateľského reťazca
  sl: tveganje dobavne verige
  sv: försörjningsrisk
  see: supply shortage, supply chain, risk management

export control:
  bg: контрол на износа
  cs: kontrola vývozu
  da: eksportkontrol
  de: Exportkontrolle
  el: έλεγχος εξαγωγών
  en: export control
  es: control de exportaciones
  et: ekspordikontroll
  fi: vientivalvonta
  fr: contrôle des exportations
  ga: rialú onnmhairí
  hr: kontrola izvoza
  hu: exportellenőrzés
  it: controllo delle esportazioni
  lt: eksporto kontrolė
  lv: eksporta kontrole
  mt: kontroll tal-esportazzjoni
  nl: exportcontrole
  pl: kontrola eksportu
  pt: controlo das exportações
  ro: controlul exporturilor
  sk: kontrola vývozu
  sl: nadzor izvoza
  sv: exportkontroll
  see: foreign trade, customs, sanctions, dual-use goods
  see fi: vientilupa, vientiluvan
  see hu: exportengedély

dual-use goods:
  bg: стоки с двойна употреба
  cs: zboží dvojího užití
  da: dual-use produkter
  de: Dual-Use-Güter
  el: είδη διπλής χρήσης
  en: dual-use goods
  es: productos de doble uso
  et: kahesuguse kasutusega kaup
  fi: kaksikäyttötuotteet
  fr: biens à double usage
  ga: earraí dé-úsáide
  hr: roba s dvojnom namjenom
  hu: kettős felhasználású termékek
  it: beni a duplice uso
  lt: dvejopo naudojimo prekės
  lv: divējāda lietojuma preces
  mt: oġġetti b'użu doppju
  nl: goederen voor tweeërlei gebruik
  pl: towary podwójnego zastosowania
  pt: bens de dupla utilização
  ro: produse cu dublă utilizare
  sk: tovar s dvojakým použitím
  sl: blago z dvojno rabo
  sv: produkter med dubbla användningsområden
  see: export control, defence industry

product classification:
  bg: класификация на стоките
  cs: klasifikace zboží
  da: varenomenklatur
  de: Produktklassifikation
  el: ταξινόμηση εμπορευμάτων
  en: product classification
  es: clasificación de productos
  et: toodete klassifikaator
  fi: tavaranimikkeistö, tuoteluokitus, tuoteluokituksen
  fr: classification des produits
  ga: aicmiú táirgí
  hr: klasifikacija proizvoda
  hu: termékbesorolás
  it: classificazione dei prodotti
  lt: prekių klasifikatorius
  lv: preču klasifikācija
  mt: klassifikazzjoni tal-prodotti
  nl: productclassificatie
  pl: klasyfikacja towarów
  pt: classificação de produtos
  ro: clasificarea produselor
  sk: klasifikácia výrobkov
  sl: klasifikacija blaga
  sv: produktklassificering
  see: product, customs, statistical classification, commodity code, GTIN, customs duty
  broader: statistical classification
  see de: ECLASS

commodity code:
  bg: код по комбинираната номенклатура
  cs: celní kód, kombinovaná nomenklatura
  da: varekode, toldtarifnummer, toldtarifnumre
  de: Warennummer, Zolltarifnummer
  el: δασμολογικός κωδικός, συνδυασμένη ονοματολογία
  en: commodity code, HS code, combined nomenclature, tariff code
  es: código arancelario, nomenclatura combinada
  et: kaubakood, kombineeritud nomenklatuur, kaubakoodi
  fi: nimikekoodi
  fr: code douanier, nomenclature combinée
  ga: cód tráchtearra
  hr: tarifna oznaka, kombinirana nomenklatura
  hu: vámtarifaszám, kombinált nómenklatúra, vámtarifaszámok
  it: codice doganale, nomenclatura combinata
  lt: prekės kodas, kombinuotoji nomenklatūra
  lv: preču kods, kombinētā nomenklatūra
  mt: nomenklatura magħquda
  nl: goederencode, gecombineerde nomenclatuur
  pl: kod CN, nomenklatura scalona
  pt: código pautal, nomenclatura combinada
  ro: cod vamal, nomenclatura combinată
  sk: colný kód, kombinovaná nomenklatúra
  sl: tarifna oznaka, kombinirana nomenklatura
  sv: varukod, kombinerade nomenklaturen
  see: product classification, customs duty, customs
  broader: product classification

safety data sheet:
  bg: информационен лист за безопасност, MSDS
  cs: bezpečnostní list, MSDS, SDS
  da: sikkerhedsdatablad
  de: Sicherheitsdatenblatt
  el: δελτίο δεδομένων ασφαλείας
  en: safety data sheet, SDS, MSDS
  es: ficha de datos de seguridad, FDS
  et: ohutuskaart, ohutuskaardi
  fi: käyttöturvallisuustiedote
  fr: fiche de données de sécurité, FDS
  ga: bileog sonraí sábháilteachta
  hr: sigurnosno-tehnički list, STL, MSDS
  hu: biztonsági adatlap
  it: scheda di sicurezza, scheda di dati di sicurezza
  lt: saugos duomenų lapas
  lv: drošības datu lapa
  mt: skeda tad-data dwar is-sikurezza
  nl: veiligheidsinformatieblad
  pl: karta charakterystyki, MSDS, SDS
  pt: ficha de dados de segurança, FDS
  ro: fișă cu date de securitate
  sk: karta bezpečnostných údajov, KBÚ, MSDS
  sl: varnostni list, MSDS
  sv: säkerhetsdatablad
  see: chemical industry, dangerous goods

machine safety:
  bg: безопасност на машините
  cs: bezpečnost strojů
  da: maskinsikkerhed
  de: Maschinensicherheit
  el: ασφάλεια μηχανών
  en: machine safety
  es: seguridad de las máquinas
  et: masinaohutus, masina ohutus
  fi: koneturvallisuus, koneturvallisuuden
  fr: sécurité des machines
  ga: sábháilteacht innealra
  hr: sigurnost strojeva
  hu: gépbiztonság
  it: sicurezza delle macchine
  lt: mašinų sauga
  lv: mašīnu drošība
  mt: sikurezza tal-makkinarju
  nl: machineveiligheid
  pl: bezpieczeństwo maszyn
  pt: segurança de máquinas
  ro: securitatea mașinilor
  sk: bezpečnosť strojov
  sl: varnost strojev
  sv: maskinsäkerhet
  see: machine, CE marking, occupational health, functional safety
  see cs: strojní zařízení
  see de: Maschinenrichtlinie
  see en: machinery regulation
  see it: direttiva macchine

functional safety:
  bg: функционална безопасност
  cs: funkční bezpečnost
  da: funktionel sikkerhed
  de: funktionale Sicherheit
  el: λειτουργική ασφάλεια
  en: functional safety
  es: seguridad funcional
  et: funktsionaalne ohutus
  fi: toiminnallinen turvallisuus
  fr: sécurité fonctionnelle
  ga: sábháilteacht fheidhmiúil
  hr: funkcionalna sigurnost
  hu: funkcionális biztonság
  it: sicurezza funzionale
  lt: funkcinė sauga
  lv: funkcionālā drošība
  mt: sikurezza funzjonali
  nl: functionele veiligheid
  pl: bezpieczeństwo funkcjonalne
  pt: segurança funcional
  ro: siguranță funcțională
  sk: funkčná bezpečnosť
  sl: funkcionalna varnost
  sv: funktionssäkerhet
  see: machine safety

hardware store:
  bg: железария, магазин за строителни материали, строителен магазин
  cs: železářství, hobbymarket, stavebniny
  da: byggemarked, isenkræmmer
  de: Baumarkt, Eisenwarenhandlung
  el: κατάστημα σιδηρικών, είδη κιγκαλερίας
  en: hardware store, DIY store, builders' merchant, hardware shop
  es: ferretería, tienda de bricolaje
  et: ehituspood, tööriistapood, ehituspoed, rauapood, ehituspoodi
  fi: rautakauppa
  fr: magasin de bricolage, quincaillerie
  ga: siopa crua-earraí
  hr: željezarija, trgovina građevinskim materijalom, građevinski centar
  hu: barkácsáruház, vaskereskedés, barkácsbolt, barkácsboltok
  it: ferramenta, negozio fai da te, negozio di bricolage
  lt: statybinių prekių parduotuvė, ūkinių prekių parduotuvė
  lv: būvmateriālu veikals, saimniecības preču veikals, būvniecības veikals
  mt: ħanut tal-ħadid, ħanut tal-għodda, hardware store, ironmonger
  nl: bouwmarkt, doe-het-zelfzaak, ijzerwinkel
  pl: sklep budowlany, market budowlany, sklep z narzędziami
  pt: loja de ferragens, loja de bricolage, loja de ferramentas
  ro: magazin de bricolaj, magazin de materiale de construcții, feronerie
  sk: železiarstvo, hobbymarket, stavebniny
  sl: trgovina z gradbenim materialom, železnina
  sv: byggvaruhus, järnhandel, bygghandel, järnaffär
  see: shop, tool, building material, garden centre
  broader: shop
  see bg: Практикер, Баумакс
  see cs: Obi, Hornbach
  see da: Silvan, trælast
  see de: Eisenwaren
  see el: χρωματοπωλείο, είδη σπιτιού
  see en: DIY
  see es: bricolaje, Leroy Merlin
  see et: Bauhof
  see fi: K-Rauta, Bauhaus
  see fr: bricolage, Leroy Merlin
  see ga: péint agus crua-earraí, DIY
  see hr: Bauhaus, Pevex
  see hu: Obi, Praktiker
  see it: fai da te, bricolage
  see lt: statybinės prekės, Senukai, ūkinės prekės
  see lv: Depo
  see nl: doe-het-zelf, Gamma
  see pl: castorama
  see pt: bricolage, Leroy Merlin, ferragens
  see ro: bricolaj, Dedeman
  see sk: Obi, Hornbach
  see sl: Merkur, Bauhaus, OBI
  see sv: Bauhaus

kiosk:
  bg: будка, павилион
  cs: stánek, trafika, stánky
  da: kiosk
  de: Kiosk, Trafik, Späti
  el: περίπτερο
  en: kiosk, newspaper stand
  es: quiosco, kiosco
  et: kiosk
  fi: kioski
  fr: kiosque, kiosque à journaux
  ga: both nuachtán
  hr: kiosk, trafika, kiosci
  hu: trafik, bódé, trafikok, újságos
  it: edicola
  lt: kioskas
  lv: kiosks
  mt: kjosk
  nl: kiosk, krantenwinkel
  pl: kiosk
  pt: quiosque
  ro: chioșc, chioșcuri, chioșc de ziare
  sk: stánok, trafika, stánky
  sl: kiosk, trafika
  sv: kiosk
  see: shop, vending machine, convenience store, tobacconist, retail, night shop, newsstand
  broader: shop
  see bg: кафемашина автомат
  see cs: automat na kávu
  see da: 7-Eleven
  see fi: R-kioski, automaatti
  see fr: tabac presse
  see hr: aparat za kavu
  see lv: Narvesen
  see nl: automaat
  see pt: papelaria e tabacaria
  see sk: automat na kávu
  see sl: avtomat za kavo
  see sv: pressbyrå, automat

prefabricated building:
  bg: сглобяема къща, модулно строителство
  cs: montovaný dům, modulární stavba, modulárních staveb
  da: præfabrikeret hus, modulbyggeri
  de: Fertighaus, Modulbau
  el: προκατασκευασμένο σπίτι, προκάτ, προκατασκευασμένα
  en: prefabricated building, modular construction, prefab house, modular house, prefab, prefabricated house
  es: casa prefabricada, construcción modular, prefabricado, módulos prefabricados
  et: moodulmaja, elementmaja
  fi: elementtitalo, moduulirakentaminen, moduulirakentamisen
  fr: maison préfabriquée, construction modulaire, construction hors site, préfabriqué, maison en kit
  ga: foirgneamh réamhdhéanta, tógáil mhodúlach
  hr: montažna kuća, modularna gradnja
  hu: készház, moduláris építés
  it: casa prefabbricata, edilizia modulare, prefabbricato, casette prefabbricate
  lt: surenkamas namas, modulinis namas, skydinis namas
  lv: saliekamā māja, moduļu māja
  mt: bini prefabbrikat
  nl: prefabwoning, modulair bouwen
  pl: dom prefabrykowany, budownictwo modułowe
  pt: casa pré-fabricada, construção modular, casa modular
  ro: casă prefabricată, construcție modulară, casă modulară, case modulare
  sk: montovaný dom, modulárna stavba, modulárnych stavieb
  sl: montažna hiša, modularna gradnja
  sv: prefabricerat hus, modulbygge, monteringsfärdigt hus
  see: construction, house, timber building
  see de: Fertigteil
  see et: soojak
  see fr: Algeco
  see hu: könnyűszerkezetes ház
  see lt: konteinerinis namelis
  see lv: karkasa māja
  see ro: container locuit
  broader: building

roof:
  bg: покрив
  cs: střecha, střech
  da: tag
  de: Dach, Dächer, Dachfläche
  el: στέγη, σκεπή, ταράτσα
  en: roof, roofing
  es: tejado, ?cubierta, ?techo
  et: katus, katused
  fi: katto
  fr: toiture, toit
  ga: díon tí, díonta
  hr: krov
  hu: tető
  it: tetto, copertura tetto, tetti
  lt: stogas
  lv: jumts
  mt: saqaf, bejt
  nl: dak, daken
  pl: dach, dachy
  pt: telhado, ?cobertura
  ro: acoperiș, acoperișuri
  sk: strecha
  sl: streha
  sv: yttertak, tak
  see: construction, roofer, facade, window, renovation, door, roof tile
  see bg: прозорци и врати, дограма
  see cs: okna a dveře
  see el: κουφώματα, κουφώματα αλουμινίου
  see et: katusetööd
  see fi: kattoremontti
  see hr: prozori i vrata
  see hu: nyílászáró
  see lt: langai ir durys
  see lv: logi un durvis
  see mt: aperturi
  see nl: dakwerken
  see pt: janelas e portas
  see ro: ferestre și uși, termopan
  see sk: okná a dvere, dvier
  see sl: okna in vrata
  see sv: fönster och dörrar

paint:
  bg: бои и лакове, боя, бои
  cs: barvy a laky, nátěr, barva
  da: maling, farve
  de: Farben und Lacke, ?Farbe
  el: χρώματα και βερνίκια, βαφή, μπογιά
  en: paint, paints
  es: pintura industrial, pinturas y barnices
  et: värvid ja lakid, värv
  fi: maalit
  fr: peinture industrielle, peintures et vernis
  ga: péint thionsclaíoch, péint
  hr: boje i lakovi, boja
  hu: festék, festékek, falfesték
  it: vernici, ?pittura
  lt: dažai ir lakai, dažai
  lv: krāsas un lakas, krāsa
  mt: żebgħa
  nl: verf
  pl: farby i lakiery, farba
  pt: tintas e vernizes, ?tinta
  ro: vopsele și lacuri, vopsea
  sk: farby a laky, náter, farba
  sl: barve in laki, barva
  sv: målarfärg, färg
  see: adhesive, coating, building material, house painter, chemical industry
  see bg: лак, боядисване
  see cs: lak
  see da: lak, malerarbejde
  see de: Lack
  see en: varnish
  see es: barniz, barnices
  see et: värvimine, maalritööd
  see fi: maalata, lakka, lakan
  see fr: vernis
  see ga: péinteáil, péinteála
  see hr: lak, bojanje zidova
  see hu: lakk, festeni
  see lt: dažymas
  see lv: krāsošana
  see nl: verven, schilderwerk, lak
  see pl: lakier
  see pt: pintor, verniz
  see sk: lak
  see sl: lak, barvanje sten
  see sv: lack, måla

adhesive:
  bg: лепило
  cs: lepidlo, lepidel
  da: lim
  de: Klebstoff, Kleber
  el: κόλλα
  en: adhesive, ?glue
  es: adhesivo, pegamento
  et: liim
  fi: liima
  fr: colle
  ga: greamachán, greamacháin
  hr: ljepilo
  hu: ragasztó
  it: adesivi, ?colla
  lt: klijai
  lv: līme
  mt: kolla
  nl: lijm
  pl: klej
  pt: cola
  ro: adeziv, lipici
  sk: lepidlo, lepidiel
  sl: lepilo
  sv: lim
  see: paint, house painter, coating

coating:
  bg: покритие на повърхности
  cs: povrchová úprava
  da: overfladebelægning
  de: Beschichtung
  el: επίστρωση
  en: coating
  es: revestimiento
  et: pinnakate
  fi: pinnoite
  fr: ?revêtement
  ga: bratú
  hr: premaz
  hu: bevonat
  it: ?rivestimento
  lt: danga
  lv: pārklājums
  mt: kisi
  nl: coating
  pl: powłoka
  pt: revestimento
  ro: acoperire
  sk: povrchová úprava
  sl: premaz
  sv: ytbeläggning
  see: paint, material, adhesive, house painter

electric cable:
  bg: електрически кабел, проводник, кабел, проводници
  cs: elektrický kabel, kabely
  da: elkabel, ledning, kabel, kabler, strømkabel
  de: Elektrokabel, ?Leitung, Kabel, Stromkabel
  el: ηλεκτρικό καλώδιο, καλώδια
  en: electric cable
  es: cable eléctrico
  et: elektrikaabel, elektrikaablid, kaabel, kaabli
  fi: sähkökaapeli, kaapeli, ?johto, sähköjohto, ?johdon
  fr: câble électrique
  ga: cábla leictreach, cáblaí
  hr: električni kabel, kabel
  hu: villamos kábel, kábel, vezeték
  it: cavo elettrico
  lt: elektros kabelis, laidai, kabelis
  lv: elektrības kabelis, vadi, kabelis
  mt: kejbil elettriku, wajer, kejbils
  nl: elektriciteitskabel, kabel, snoer
  pl: kabel elektryczny, przewody, kable, kabel, przewód elektryczny
  pt: cabo elétrico, fios elétricos
  ro: cablu electric, cabluri electrice, cablu, cabluri
  sk: elektrický kábel, kábel
  sl: električni kabel, kabel, kabli
  sv: elkabel, kabel, kablar, sladd
  see: electronics, component, electrical equipment, cable
  broader: electrical equipment
  see bg: разклонител
  see cs: kabeláž, drát, prodlužovačka
  see da: forlængerledning
  see de: Verlängerungskabel
  see en: switchgear
  see es: cableado
  see et: juhtmestik, pikendusjuhe
  see fi: jatkojohto
  see fr: câblage
  see hr: elektroinstalacije, žica, produžni kabel
  see hu: hosszabbító
  see it: cablaggio
  see lt: prailgintuvas
  see lv: pagarinātājs
  see mt: extension
  see nl: bekabeling, verlengsnoer
  see pt: cablagem
  see ro: cablaj
  see sk: kabeláž, drôt, predlžovačka
  see sl: napeljava, žica, podaljšek
  see sv: kablage, förlängningssladd

electrical equipment:
  bg: електроматериали
  cs: elektroinstalační materiál
  da: elmateriel
  de: Elektromaterial
  el: ηλεκτρολογικό υλικό
  en: electrical equipment
  es: material eléctrico
  et: elektriseadmed
  fi: sähkölaitteet
  fr: matériel électrique
  ga: trealamh leictreach
  hr: elektromaterijal
  hu: villanyszerelési anyag
  it: materiale elettrico, elettroforniture
  lt: elektros įranga
  lv: elektroiekārtas
  mt: tagħmir elettriku
  nl: elektrisch materiaal
  pl: osprzęt elektryczny
  pt: material elétrico
  ro: materiale electrice
  sk: elektroinštalačný materiál
  sl: elektromaterial
  sv: elmaterial
  see: electric cable, electrical installation

market:
  bg: пазар, тържище, базар
  cs: tržiště, tržnice, trh
  da: torvemarked, torvedag, ?marked
  de: Wochenmarkt, ?Markt, Wochenmärkte, Straßenmarkt, Markttage
  el: λαϊκή αγορά, υπαίθρια αγορά, λαϊκή, δημοτική αγορά
  en: market, street market, weekly market, food market
  es: mercadillo, ?mercado, mercado semanal, días de mercado, mercado municipal
  et: turuplats, ?turg
  fi: tori, markkinat
  fr: marché hebdomadaire, ?marché, jour de marché, marché de plein air
  ga: margadh sráide, margadh, margaí, margaidh
  hr: tržnica, plac
  hu: piac
  it: mercato rionale, mercato settimanale, ?mercato, ?mercati, mercati settimanali, mercati rionali, mercati su aree pubbliche, mercati comunali
  lt: turgus, turgavietė, turgelis, turgaviečių
  lv: tirgus laukums, tirgi
  mt: suq fit-triq, monti, suq, swieq
  nl: weekmarkt, ?markt, openbare markt, marktdagen, warenmarkt
  pl: targowisko, bazar, bazarek, rynek miejski, dni targowe, bazarku
  pt: mercado municipal, feira semanal, mercado de rua, ?mercado
  ro: piață agroalimentară, piață volantă, ?piețe, ?piața
  sk: trhovisko, trh
  sl: tržnica
  sv: torghandel, marknad
  see: shop, flea market, Christmas market, market hall, food, event, producers' market, street vendor
  see da: kræmmermarked
  see el: παζάρι
  see et: laat, laadad, turg Tallinnas
  see hr: plac Dolac, sajam antikviteta
  see it: mercatino
  see lt: mugė
  see lv: gadatirgus, tirdziņš
  see pt: praça do peixe, feira da cidade
  see ro: târg, târguri
  see sk: burza vecí
  see sl: sejem
