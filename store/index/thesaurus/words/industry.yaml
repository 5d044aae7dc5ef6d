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
  fi: teollisuus, teollinen, teollisuusyritys, teollisuuden, teollisen
  fr: industrie, industriel
  ga: tionscal, tionsclaíocht, tionscail, tionsclaíoch, tionsclaíochta
  hr: industrija, industrijski
  hu: ipar, iparvállalat, iparvállalatok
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

manufacturing:
  bg: производство, преработваща промишленост, произвеждам, производствен
  cs: výroba, zpracovatelský průmysl, vyrábět, výrobní
  da: fremstilling, fremstillingsindustri, produktion, producere, fremstille, produktionsvirksomhed
  de: Fertigung, Produktion, Herstellung, verarbeitendes Gewerbe, produzieren
  el: μεταποίηση, παραγωγή, κατασκευή προϊόντων, μεταποιητικός
  en: manufacturing, industrial production, manufacture
  es: fabricación, manufactura, producción industrial, ?producción, manufacturero
  et: tootmine, töötlev tööstus, tootma, toodang, valmistamine, tootmisettevõte, tootmise
  fi: valmistus, tuotanto, valmistava teollisuus, valmistaa, tuottaa, tuotantoyritys, valmistuksen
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
  ro: producție, fabricație, industria prelucrătoare, producător industrial, fabricare
  sk: výroba, spracovateľský priemysel, vyrábať, výrobný
  sl: proizvodnja, predelovalna industrija, proizvajati, izdelava, proizvodni
  sv: tillverkning, produktion, tillverkningsindustri, producera, framställning, tillverka
  see: industry, factory, production planning

factory:
  bg: завод, фабрика, ?цех
  cs: továrna, výrobní závod, fabrika, závod výrobní, továren
  da: fabrik, produktionsanlæg, fabrikshal
  de: Fabrik, ?Werk, Produktionsanlage, Betriebsstätte, Produktionsstätte
  el: εργοστάσιο, βιομηχανική εγκατάσταση, εργοστάσια, εργοστασιακός, βιοτεχνία παραγωγής
  en: factory, production plant, shop floor, manufacturing plant, production site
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
  pl: fabryka, zakład produkcyjny, hala produkcyjna, ?zakłady, ?hala, zakład pracy
  pt: fábrica, unidade fabril, fábricas, unidade de produção, unidades fabris
  ro: fabrică, uzină, fabrici, unitate de producție
  sk: továreň, výrobný závod, fabrika, závod, továrne
  sl: tovarna, proizvodni obrat, tovarniški, obrat
  sv: fabrik, produktionsanläggning, bruk, industrilokal
  see: manufacturing, industrial estate, machine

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
  it: industria 4.0, fabbrica intelligente, transizione 4.0, smart factory, transizione 5.0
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

industrial data:
  bg: индустриални данни, производствени данни
  cs: průmyslová data, výrobní data
  da: industridata, produktionsdata
  de: Industriedaten, Produktionsdaten, Manufacturing-X, Catena-X
  el: βιομηχανικά δεδομένα, δεδομένα παραγωγής
  en: industrial data, production data, manufacturing data, Catena-X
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
  see: industry 4.0, manufacturing, machine data

machine:
  bg: машина, машиностроене, машинен, съоръжение, машинни, съоръжения
  cs: stroj, strojírenství, strojní, strojírenský, ?zařízení
  da: maskine, maskinindustri, maskinfabrik
  de: Maschine, Maschinenbau, ?Anlage
  el: μηχάνημα, μηχανήματα, ?μηχανή, μηχανολογικός εξοπλισμός
  en: machine, machinery, mechanical engineering, industrial machines
  es: máquina, maquinaria, ingeniería mecánica
  et: masin, masinaehitus, tööstusseade, seadmed, masinatööstus, masinaehitused, tööstusseadme
  fi: kone, konepaja, koneenrakennus, ?laite, ?laitteet, koneenrakennuksen
  fr: machine, génie mécanique, construction mécanique, engins, construction de machines
  ga: meaisín, innealra, meaisíní
  hr: stroj, strojarstvo, strojevi, strojni, ?uređaj
  hu: gép, gépipar, gépgyártás, gépgyártó
  it: macchinario, ingegneria meccanica, meccanica, macchine industriali
  lt: įrenginys, staklės, mašinų gamyba, įranga
  lv: mašīna, mašīnbūve, iekārta, tehnika
  mt: magna, makkinarju
  nl: machine, machinebouw, werktuigbouwkunde, machines, machinebouwer, werktuigen
  pl: maszyna, przemysł maszynowy, budowa maszyn, ?urządzenie
  pt: máquina, maquinaria, engenharia mecânica, máquinas industriais, mecânica industrial
  ro: mașină industrială, utilaj, construcții de mașini, mașinărie
  sk: stroj, strojárstvo, strojový, strojársky
  sl: stroj, strojništvo, strojegradnja, strojni, ?naprava
  sv: maskin, maskinteknik, verkstadsindustri, maskinbyggare
  see: machine tool, machine data, maintenance

machine data:
  bg: машинни данни, данни от машини
  cs: strojová data, data ze strojů
  da: maskindata
  de: Maschinendaten, Betriebsdatenerfassung, Maschinenanbindung, BDE, MDE
  el: δεδομένα μηχανημάτων
  en: machine data, machine monitoring, equipment data
  es: datos de máquina, monitorización de máquinas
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
  nl: machinedata, machinemonitoring
  pl: dane maszynowe, monitoring maszyn
  pt: dados de máquina, monitorização de máquinas
  ro: date de la mașini, monitorizarea utilajelor
  sk: strojové dáta, údaje zo strojov
  sl: podatki strojev, strojni podatki
  sv: maskindata, maskinövervakning
  see: machine, condition monitoring, industrial data

machine tool:
  bg: металорежеща машина, фрезоване, машина с ЦПУ, CNC, струг, фреза
  cs: obráběcí stroj, frézování, CNC obrábění, CNC, soustruh, frézka, frézek
  da: værktøjsmaskine, fræsning, CNC-bearbejdning, drejebænk, CNC, fræser
  de: Werkzeugmaschine, CNC-Fräsen, Zerspanung, Drehmaschine, Drehbank, CNC, Fräse
  el: εργαλειομηχανή, κατεργασία CNC, τόρνος, CNC
  en: machine tool, CNC machining, milling, ?turning, lathe, CNC
  es: máquina herramienta, mecanizado, fresado CNC, ?torno, CNC, fresadora
  et: tööpink, metallitöötluspink, CNC töötlus, freesimine, CNC, treipink, treimine
  fi: työstökone, koneistus, jyrsintä, sorvi, CNC, CNC-koneistus, koneistuksen
  fr: machine-outil, usinage, fraisage CNC, tour numérique, fraiseuse, CNC
  ga: meaisín-uirlis, meaisíniú, meaisín-uirlise, meaisín-uirlisí, meaisínithe
  hr: alatni stroj, CNC obrada, glodanje, CNC, tokarilica, glodalica, alatni strojevi
  hu: szerszámgép, CNC megmunkálás, marás, eszterga, CNC, marógép
  it: macchina utensile, fresatura, lavorazione CNC, tornio, CNC, fresatrice, torneria
  lt: metalo apdirbimo staklės, CNC frezavimas, frezavimas, CNC, tekinimas
  lv: darbgalds, CNC apstrāde, frēzēšana, CNC, virpošana, virpa
  mt: għodda tal-magna, CNC
  nl: werktuigmachine, verspaning, CNC-frezen, draaibank, freesmachine, CNC
  pl: obrabiarka, obróbka CNC, frezowanie, CNC, tokarka, frezarka, obrabiarek
  pt: máquina-ferramenta, maquinagem CNC, fresagem, torno, CNC, fresadora, maquinagem
  ro: mașină-unealtă, prelucrare CNC, frezare, strung, CNC, mașini-unelte, strungărie
  sk: obrábací stroj, CNC obrábanie, frézovanie, CNC, sústruh, fréza
  sl: obdelovalni stroj, CNC obdelava, rezkanje, CNC, stružnica, rezkalni stroj
  sv: verktygsmaskin, CNC-bearbetning, fräsning, skärande bearbetning, svarv, CNC, fräsmaskin
  see: machine, metalworking, tool

tool:
  bg: инструмент, ръчни инструменти, бормашина, чук, отвертка
  cs: nářadí, ruční nářadí, nástroj, vrtačka, kladivo, šroubovák, vrtaček
  da: håndværktøj, elværktøj, boremaskine, skruemaskine, ?værktøj
  de: Werkzeug, Elektrowerkzeug, Bohrmaschine, Akkuschrauber
  el: εργαλείο χειρός, ηλεκτρικό εργαλείο, εργαλεία, τρυπάνι
  en: hand tool, power tool, ?tools, ?drill
  es: herramienta manual, herramienta eléctrica, herramientas, taladro
  et: tööriist, elektritööriist, tööriistad, tööriistarent, akutrell, elektritööriista, tööriistarendi
  fi: käsityökalu, sähkötyökalu, porakone, akkuporakone, ?työkalut
  fr: outillage, outil à main, outil électrique, perceuse, outils de bricolage, ?outils
  ga: uirlis láimhe, uirlisí, uirlis, druilire, uirlise
  hr: ručni alat, električni alat, alat, bušilica, čekić, odvijač
  hu: szerszám, kéziszerszám, szerszámok, fúrógép, csavarhúzó, kéziszerszámok
  it: utensile, elettroutensile, attrezzi, trapano, attrezzatura
  lt: rankinis įrankis, elektrinis įrankis, įrankiai, gręžtuvas
  lv: darbarīks, instrumenti, elektroinstruments, urbjmašīna
  mt: għodda tal-idejn, għodda, għodod, drill
  nl: gereedschap, handgereedschap, gereedschappen, boormachine, schroevendraaier
  pl: elektronarzędzie, narzędzie ręczne, narzędzia, wiertarka, młotek, wiertarek, młotka
  pt: ferramenta manual, ferramenta elétrica, ferramentas, berbequim
  ro: unealtă, scule, sculă electrică, unelte, bormașină
  sk: náradie, ručné náradie, nástroj, vŕtačka, kladivo, skrutkovač, vŕtačiek
  sl: ročno orodje, električno orodje, orodje, vrtalnik, kladivo, izvijač, orodij
  sv: handverktyg, elverktyg, borrmaskin, skruvdragare, ?verktyg
  see: machine tool, machine

industrial control system:
  bg: система за управление на производството, промишлена автоматизация, ПЛК, SCADA, PLC
  cs: průmyslový řídicí systém, průmyslová automatizace, PLC, SCADA
  da: industriel styring, industriautomation, PLC, SCADA, styringsanlæg, SRO
  de: Industriesteuerung, Steuerungstechnik, SPS, Leitsystem, SCADA, speicherprogrammierbare Steuerung
  el: σύστημα βιομηχανικού ελέγχου, βιομηχανικός αυτοματισμός, PLC, SCADA
  en: industrial control system, PLC, SCADA, operational technology, programmable logic controller, industrial automation
  es: sistema de control industrial, automatización industrial, autómata programable, SCADA, PLC
  et: tööstusautomaatika, tööstuslik juhtimissüsteem, PLC, SCADA
  fi: teollisuusautomaatio, ohjausjärjestelmä, ohjelmoitava logiikka, PLC, SCADA, ohjauslogiikka
  fr: contrôle-commande, automate programmable, système de contrôle industriel, automatisme industriel, SCADA, API industriel, automaticien
  ga: córas rialaithe thionsclaíoch
  hr: industrijski upravljački sustav, industrijska automatizacija, SCADA, PLC
  hu: ipari vezérlőrendszer, ipari automatizálás, PLC, SCADA, vezérléstechnika, vezérléstechnikai
  it: sistema di controllo industriale, automazione industriale, PLC, SCADA
  lt: pramoninė valdymo sistema, pramoninė automatika, PLC, SCADA
  lv: rūpnieciskā vadības sistēma, rūpnieciskā automatizācija, PLC, SCADA
  mt: sistema ta' kontroll industrijali
  nl: industrieel besturingssysteem, industriële automatisering, besturingstechniek, PLC, SCADA
  pl: przemysłowy system sterowania, automatyka przemysłowa, sterownik PLC, SCADA, sterownik, PLC
  pt: sistema de controlo industrial, automação industrial, autómato programável, PLC, SCADA, controle industrial
  ro: sistem de control industrial, automatizare industrială, automat programabil, PLC, SCADA, automatizări industriale
  sk: priemyselný riadiaci systém, priemyselná automatizácia, PLC, SCADA
  sl: industrijski krmilni sistem, industrijska avtomatizacija, krmilnik, SCADA, PLC
  sv: industriellt styrsystem, industriautomation, styrsystem, PLC, SCADA, styr- och övervakningssystem
  see: automation, machine, industry 4.0

industrial robot:
  bg: индустриален робот, роботизирана ръка, индустриални роботи
  cs: průmyslový robot, kolaborativní robot, průmysloví roboti, cobot
  da: industrirobot, cobot
  de: Industrieroboter, Roboterarm, Cobot
  el: βιομηχανικό ρομπότ, ρομποτικός βραχίονας, cobot
  en: industrial robot, robot arm, cobot
  es: robot industrial, brazo robótico, cobot, robots industriales, cobots
  et: tööstusrobot, robotkäsi, tööstusroboti
  fi: teollisuusrobotti, robottikäsi, robottikäden
  fr: robot industriel, bras robotisé, cobot
  ga: róbat tionsclaíoch
  hr: industrijski robot, robotska ruka, cobot
  hu: ipari robot, robotkar
  it: robot industriale, braccio robotico, cobot
  lt: pramoninis robotas, roboto ranka
  lv: rūpnieciskais robots, robotroka
  mt: robot industrijali
  nl: industriële robot, robotarm, cobot
  pl: robot przemysłowy, ramię robota, cobot
  pt: robô industrial, braço robótico, cobot, robôs industriais, cobots
  ro: robot industrial, braț robotic, cobot
  sk: priemyselný robot, robotické rameno, cobot
  sl: industrijski robot, robotska roka, cobot
  sv: industrirobot, robotarm, cobot
  see: robot, automation, machine

production planning:
  bg: планиране на производството, управление на производството
  cs: plánování výroby, řízení výroby, MES
  da: produktionsplanlægning, produktionsstyring
  de: Produktionsplanung, Fertigungssteuerung, MES
  el: προγραμματισμός παραγωγής, διαχείριση παραγωγής, MES, πλάνο παραγωγής
  en: production planning, production scheduling, MES, manufacturing execution system
  es: planificación de la producción, control de la producción, planificar producción, gestión de producción, software MES
  et: tootmise planeerimine, tootmise juhtimine, tootmise planeerimise, tootmise juhtimise
  fi: tuotannonsuunnittelu, tuotannonohjaus, tuotannonohjauksen
  fr: planification de la production, ordonnancement, gestion de production, GPAO, planning de production
  ga: pleanáil táirgthe
  hr: planiranje proizvodnje, upravljanje proizvodnjom
  hu: termeléstervezés, gyártásirányítás, termelésirányítás
  it: pianificazione della produzione, gestione della produzione, programmazione produzione, software produzione, software MES
  lt: gamybos planavimas, gamybos valdymas
  lv: ražošanas plānošana, ražošanas vadība
  mt: ippjanar tal-produzzjoni
  nl: productieplanning, productiebesturing
  pl: planowanie produkcji, zarządzanie produkcją, sterowanie produkcją, MES
  pt: planeamento da produção, gestão da produção, planejamento da produção, planear produção
  ro: planificarea producției, managementul producției, software MES
  sk: plánovanie výroby, riadenie výroby
  sl: načrtovanje proizvodnje, vodenje proizvodnje
  sv: produktionsplanering, produktionsstyrning
  see: manufacturing, business software

maintenance:
  bg: поддръжка на съоръжения, техническо обслужване, ?поддръжка, ?сервиз, профилактика на машини
  cs: údržba strojů, údržba zařízení, servis strojů, údržba, údržbář, ?servis
  da: vedligeholdelse, vedligehold, serviceeftersyn
  de: Instandhaltung, Anlagenwartung, Maschinenwartung, instand halten, Wartung
  el: συντήρηση εξοπλισμού, τεχνική συντήρηση, συντήρηση, συντηρητής, service
  en: equipment maintenance, plant maintenance, maintenance, servicing, maintenance engineer, maintain equipment, upkeep
  es: mantenimiento industrial, mantenimiento de equipos, mantenimiento, mantenedor, técnico de mantenimiento, GMAO
  et: seadmete hooldus, tehniline hooldus, hooldustööd, hooldama
  fi: kunnossapito, laitehuolto, huolto, huoltaa, huollot, kunnossapidon, laitehuollon
  fr: maintenance industrielle, entretien des équipements, GMAO, ?entretien, mainteneur, technicien de maintenance
  ga: cothabháil trealaimh, cothabháil, cothabhála
  hr: održavanje strojeva, održavanje opreme, održavanje, serviser, ?servis
  hu: gépkarbantartás, üzemfenntartás, berendezések karbantartása, karbantartás, karbantartani, karbantartó
  it: manutenzione industriale, manutenzione impianti, manutenzione macchinari, manutenzione, manutentore
  lt: įrangos priežiūra, įrenginių techninė priežiūra, priežiūra, techninis aptarnavimas, įrangos aptarnavimas
  lv: iekārtu apkope, tehniskā apkope, apkope, tehniskā uzturēšana, apkopju
  mt: manutenzjoni tat-tagħmir, manutenzjoni, servicing
  nl: machineonderhoud, industrieel onderhoud, technisch onderhoud, onderhoud, onderhoudsdienst
  pl: utrzymanie ruchu, konserwacja maszyn, serwis maszyn, konserwacja, ?konserwator, przegląd maszyn, konserwować
  pt: manutenção industrial, manutenção de equipamentos, manutenção, técnico de manutenção, manutenções
  ro: mentenanță, întreținerea echipamentelor, ?întreținere, întreținere utilaje, mentenanță industrială
  sk: údržba strojov, údržba zariadení, údržba, údržbár, ?servis
  sl: vzdrževanje strojev, vzdrževanje opreme, vzdrževanje, vzdrževalec, ?servis, vzdrževalca
  sv: maskinunderhåll, industriellt underhåll, driftunderhåll, underhåll
  see: predictive maintenance, repair, spare part

predictive maintenance:
  bg: предиктивна поддръжка, прогнозна поддръжка
  cs: prediktivní údržba
  da: prædiktiv vedligeholdelse, forudsigende vedligeholdelse
  de: vorausschauende Wartung, vorausschauende Instandhaltung, Predictive Maintenance
  el: προγνωστική συντήρηση, προληπτική συντήρηση
  en: predictive maintenance, preventive maintenance
  es: mantenimiento predictivo, mantenimiento preventivo
  et: ennustav hooldus, ennetav hooldus
  fi: ennakoiva kunnossapito, ennakoiva huolto
  fr: maintenance prédictive, maintenance préventive
  ga: cothabháil thuarthach
  hr: prediktivno održavanje, preventivno održavanje
  hu: prediktív karbantartás, megelőző karbantartás
  it: manutenzione predittiva, manutenzione preventiva
  lt: nuspėjamoji priežiūra, prognozuojamoji priežiūra, prevencinė priežiūra
  lv: prognozējošā apkope, paredzošā apkope
  mt: manutenzjoni predittiva
  nl: voorspellend onderhoud, preventief onderhoud
  pl: konserwacja predykcyjna, predykcyjne utrzymanie ruchu, konserwacja zapobiegawcza
  pt: manutenção preditiva, manutenção preventiva
  ro: mentenanță predictivă, mentenanță preventivă
  sk: prediktívna údržba, preventívna údržba
  sl: prediktivno vzdrževanje, napovedno vzdrževanje
  sv: prediktivt underhåll, förebyggande underhåll
  see: maintenance, condition monitoring, anomaly detection

condition monitoring:
  bg: мониторинг на състоянието, вибродиагностика
  cs: monitorování stavu strojů, vibrodiagnostika
  da: tilstandsovervågning
  de: Zustandsüberwachung, Condition Monitoring, Schwingungsanalyse
  el: παρακολούθηση κατάστασης εξοπλισμού
  en: condition monitoring, vibration analysis
  es: monitorización de condición, monitorización del estado, análisis de vibraciones
  et: seisukorra seire, vibratsiooniseire
  fi: kunnonvalvonta, värähtelymittaus, värähtelymittauksen
  fr: surveillance d'état, surveillance vibratoire, analyse vibratoire
  ga: monatóireacht riochta
  hr: nadzor stanja strojeva, vibrodijagnostika
  hu: állapotfelügyelet, rezgésdiagnosztika, állapotfelügyeleti, rezgésdiagnosztikai
  it: monitoraggio delle condizioni, analisi vibrazionale
  lt: įrenginių būklės stebėsena, vibracijos analizė
  lv: iekārtu stāvokļa uzraudzība
  mt: monitoraġġ tal-kundizzjoni
  nl: conditiebewaking, toestandsbewaking, trillingsanalyse
  pl: monitorowanie stanu maszyn, diagnostyka drganiowa
  pt: monitorização de condição, análise de vibrações
  ro: monitorizarea stării, analiza vibrațiilor
  sk: monitorovanie stavu strojov, vibrodiagnostika
  sl: spremljanje stanja strojev, nadzor stanja
  sv: tillståndsövervakning, vibrationsanalys
  see: predictive maintenance, machine data

repair:
  bg: ремонт, поправка, ремонтирам, майстор за ремонт, поправям
  cs: oprava, opravna, opravit, opravář, spravit, opraven
  da: reparation, reparatør, reparere, i stykker, ødelagt, fikse
  de: Reparatur, Reparaturdienst, reparieren, Repair-Café, kaputt
  el: επισκευή, επισκευές, επισκευάζω, service επισκευή, επιδιόρθωση
  en: repair, repair shop, repairs, ?fix, mend, repair cafe
  es: reparación, taller de reparación, arreglar, reparar, reparaciones
  et: remont, parandus, parandama, remontima, remonditööd, remondi
  fi: korjaus, korjaaminen, korjata, korjaukset, rikki, korjaamo, korjaamisen
  fr: réparation, réparabilité, dépannage, Repair Café
  ga: deisiú, deisiúchán, deisigh, deisiúcháin, deisitheoir, deisithe, deisitheoirí
  hr: popravak, popraviti, popravci, servisiranje
  hu: javítás, szerelő, megjavítani, szerviz, elromlott, javítani
  it: riparazione, aggiustare
  lt: taisymas, remontas, taisyti, taisykla
  lv: remonts, labošana, labot, remontēt, remontdarbi, salabot
  mt: tiswija, tiswijiet, issewwi, isewwi
  nl: reparatie, herstelling, reparateur, kapot, repair café, repareren
  pl: naprawa, punkt napraw, naprawiać, naprawić, ?serwis, serwis napraw
  pt: reparação, conserto, arranjar, reparações, reparar
  ro: reparație, reparații
  sk: oprava, opravovňa, opraviť, opravár
  sl: popravilo, popraviti, serviser, servisiranje
  sv: reparation, reparera, lagning, trasig, reparatör, ?laga
  see: maintenance, spare part, car repair

spare part:
  bg: резервна част, резервни части, части, резервна
  cs: náhradní díl, náhradní díly, náhradní součástka, náhradních součástek
  da: reservedel
  de: Ersatzteil, Ersatzteile
  el: ανταλλακτικό, ανταλλακτικά, ανταλλακτικών κατάστημα, κομμάτια
  en: spare part, replacement part, ?spares
  es: pieza de repuesto, recambio, repuesto, piezas de recambio
  et: varuosa, varuosad, tagavaraosa
  fi: varaosa
  fr: pièce de rechange, pièce détachée
  ga: páirt bhreise, páirt spártha
  hr: rezervni dio, rezervni dijelovi, dijelovi, rezervni
  hu: pótalkatrész, alkatrészellátás
  it: pezzo di ricambio, ricambio, parti di ricambio
  lt: atsarginė dalis, atsarginės dalys, dalys
  lv: rezerves daļa, rezerves daļas
  mt: parti ta' riżerva, spare parts, partijiet
  nl: reserveonderdeel, vervangingsonderdeel, wisselstuk
  pl: część zamienna, części zamienne, ?część, części zapasowe
  pt: peça sobressalente, peça de substituição, peças de reposição, sobresselentes
  ro: piesă de schimb, piese de schimb, ?piese, ?piesă
  sk: náhradný diel, náhradné diely, diely, náhradná súčiastka, náhradných súčiastok
  sl: rezervni del, nadomestni del
  sv: reservdel
  see: repair, maintenance, component

component:
  bg: компонент, детайл, машинна част
  cs: součástka, díl, strojní součást, komponent, součástek
  da: komponent, maskindel, ?del
  de: Bauteil, Komponente, Einzelteil, Stückliste
  el: εξάρτημα, μηχανολογικό εξάρτημα, ρουλεμάν, βίδες
  en: component, machine part, bill of materials, BOM, ?parts
  es: componente, pieza mecánica, lista de materiales, ?pieza
  et: komponent, masinaosa, detail, detailid, komponendid, laager, kruvid
  fi: komponentti, koneenosa, osaluettelo, ?osa
  fr: composant, pièce mécanique, nomenclature produit
  ga: comhpháirt, comhchodanna
  hr: komponenta, strojni dio, sastavnica, strojni dijelovi
  hu: alkatrész, gépalkatrész, darabjegyzék, komponens
  it: componente, parte meccanica, distinta base, componentistica
  lt: komponentas, mašinų detalė, guoliai, varžtai
  lv: sastāvdaļa, detaļa, mašīnu daļa, gultņi, skrūves
  mt: komponent, parti ta' magna
  nl: onderdeel, component, stuklijst
  pl: podzespół, część maszyny, komponent
  pt: componente, peça mecânica, lista de materiais, ?peça
  ro: componentă, piesă mecanică, listă de materiale, componente mecanice
  sk: súčiastka, komponent, kusovník, diel stroja, súčiastok
  sl: sestavni del, komponenta, kosovnica
  sv: komponent, maskindel, stycklista, ?delar
  see: product, spare part, supplier

quality control:
  bg: контрол на качеството, управление на качеството, качество
  cs: kontrola kvality, řízení jakosti, řízení kvality, kvalita, jakost, kvalitář
  da: kvalitetskontrol, kvalitetsstyring, ?kvalitet, kvalitetssikring, kvalitetsledelse
  de: Qualitätskontrolle, Qualitätssicherung, Qualitätsmanagement, Prüfprotokoll, ?Qualität, QM, Qualitätsprüfung
  el: ποιοτικός έλεγχος, διαχείριση ποιότητας, έλεγχος ποιότητας, QA
  en: quality control, quality assurance, quality management, product inspection, ?quality, QC, quality inspection
  es: control de calidad, gestión de la calidad, aseguramiento de la calidad
  et: kvaliteedikontroll, kvaliteedijuhtimine, kvaliteet, kvaliteedijuht, kvaliteedijuhtimise, kvaliteedi
  fi: laadunvalvonta, laadunhallinta, laatujärjestelmä, laatu, laadunvarmistus, laadun, laadunvarmistuksen
  fr: contrôle qualité, assurance qualité, management de la qualité, ?qualité, qualiticien
  ga: rialú cáilíochta, dearbhú cáilíochta, cáilíocht táirgí
  hr: kontrola kvalitete, upravljanje kvalitetom, kvaliteta, kontrolor kvalitete
  hu: minőségellenőrzés, minőségbiztosítás, minőségirányítás, ?minőség, minőségellenőr
  it: controllo qualità, gestione della qualità, assicurazione qualità
  lt: kokybės kontrolė, kokybės valdymas, kokybė
  lv: kvalitātes kontrole, kvalitātes vadība, kvalitāte
  mt: kontroll tal-kwalità, assigurazzjoni tal-kwalità, kwalità, quality control
  nl: kwaliteitscontrole, kwaliteitsborging, kwaliteitszorg, ?kwaliteit, kwaliteitsmanagement
  pl: kontrola jakości, zarządzanie jakością, kontroler jakości, ?jakość
  pt: controlo de qualidade, gestão da qualidade, garantia da qualidade, ?qualidade, sistema de gestão da qualidade
  ro: controlul calității, managementul calității, asigurarea calității, ?calitate
  sk: kontrola kvality, riadenie kvality, manažérstvo kvality, kvalita, kvalitár
  sl: nadzor kakovosti, vodenje kakovosti, kontrola kakovosti, kakovost, kontrolor kakovosti
  sv: kvalitetskontroll, kvalitetssäkring, kvalitetsledning, ?kvalitet, kvalitetsarbete, kvalitetsledningssystem
  see: manufacturing, certification, product safety

product:
  bg: продукт, изделие, стока, изделия, артикул
  cs: výrobek, produkt, zboží, výrobky, artikl
  da: produkt, vare, artikel, varenummer, artikler, varenumre
  de: Produkt, ?Ware, ?Artikel, Erzeugnis, ?Güter, Artikelnummer
  el: προϊόν, προϊόντα, είδος προϊόντος, εμπόρευμα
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

product catalogue:
  bg: продуктов каталог, данни за продукти
  cs: katalog výrobků, produktová data, katalog produktů
  da: produktkatalog, produktdata, varekatalog
  de: Produktkatalog, Produktdaten, Artikelstammdaten, Produktdatenbank
  el: κατάλογος προϊόντων, δεδομένα προϊόντων
  en: product catalogue, product data, product information, PIM
  es: catálogo de productos, datos de producto, información de producto, ficha de producto
  et: tootekataloog, tooteandmed
  fi: tuoteluettelo, tuotetiedot, tuotedata
  fr: catalogue de produits, données produit, fiche produit
  ga: catalóg táirgí, sonraí táirge
  hr: katalog proizvoda, podaci o proizvodima
  hu: termékkatalógus, termékadatok
  it: catalogo prodotti, dati di prodotto, scheda prodotto
  lt: produktų katalogas, prekių katalogas, gaminio duomenys
  lv: produktu katalogs, preču katalogs, produktu dati
  mt: katalogu tal-prodotti, data tal-prodotti
  nl: productcatalogus, productgegevens, artikelgegevens
  pl: katalog produktów, dane produktowe, karta produktu
  pt: catálogo de produtos, dados de produto, ficha de produto
  ro: catalog de produse, date despre produse, cataloage de produse, fișă de produs
  sk: katalóg výrobkov, katalóg produktov, produktové údaje
  sl: katalog izdelkov, podatki o izdelkih
  sv: produktkatalog, produktdata, artikeldata
  see: product, barcode, online shop

digital product passport:
  bg: цифров продуктов паспорт
  cs: digitální pas výrobku, digitální produktový pas
  da: digitalt produktpas
  de: digitaler Produktpass, DPP, Batteriepass
  el: ψηφιακό διαβατήριο προϊόντος
  en: digital product passport, DPP, battery passport
  es: pasaporte digital de producto, pasaporte de baterías
  et: digitaalne tootepass
  fi: digitaalinen tuotepassi, akkupassi
  fr: passeport numérique de produit, passeport produit numérique, passeport batterie
  ga: pas digiteach táirge
  hr: digitalna putovnica proizvoda
  hu: digitális termékútlevél
  it: passaporto digitale di prodotto, passaporto digitale del prodotto
  lt: skaitmeninis gaminio pasas, skaitmeninis produkto pasas
  lv: digitālā produkta pase, digitālā ražojuma pase
  mt: passaport diġitali tal-prodott
  nl: digitaal productpaspoort, batterijpaspoort
  pl: cyfrowy paszport produktu
  pt: passaporte digital do produto
  ro: pașaport digital al produsului
  sk: digitálny pas výrobku, digitálny produktový pas
  sl: digitalni potni list izdelka
  sv: digitalt produktpass, batteripass
  see: product, traceability, circular economy

traceability:
  bg: проследимост, произход на продукта
  cs: sledovatelnost, dohledatelnost, původ výrobku
  da: sporbarhed, produktoprindelse, ?oprindelse
  de: Rückverfolgbarkeit, ?Herkunftsnachweis, Chargenverfolgung, ?Herkunft
  el: ιχνηλασιμότητα
  en: traceability, product origin, provenance tracking, batch tracking
  es: trazabilidad, origen del producto
  et: jälgitavus, päritolu jälgimine
  fi: jäljitettävyys, tuotteen alkuperä, alkuperä, jäljittää, jäljitettävyyden
  fr: traçabilité, origine des produits
  ga: inrianaitheacht
  hr: sljedivost, podrijetlo proizvoda
  hu: nyomonkövethetőség, termékeredet, nyomon követhető, ?eredet, termékeredetek, ?eredetek
  it: tracciabilità, rintracciabilità, origine del prodotto
  lt: atsekamumas, produkto kilmė
  lv: izsekojamība, produkta izcelsme
  mt: traċċabbiltà
  nl: traceerbaarheid, herkomst producten, ?herkomst
  pl: identyfikowalność, śledzenie pochodzenia, pochodzenie produktu
  pt: rastreabilidade, origem do produto, rastreamento de produtos
  ro: trasabilitate, originea produsului
  sk: vysledovateľnosť, sledovateľnosť, pôvod výrobku
  sl: sledljivost, poreklo izdelka
  sv: spårbarhet, produktursprung, spåra produkter, ?ursprung
  see: supply chain, digital product passport, barcode

supply chain:
  bg: верига за доставки, верига на доставките
  cs: dodavatelský řetězec, dodavatelské řetězce
  da: forsyningskæde, leverandørkæde, supply chain, værdikæde
  de: Lieferkette, Wertschöpfungskette, Supply Chain
  el: εφοδιαστική αλυσίδα, αλυσίδα εφοδιασμού, προμηθευτική αλυσίδα, supply chain
  en: supply chain, value chain, SCM, logistics chain
  es: cadena de suministro, cadena de valor, supply chain, cadena logística
  et: tarneahel, väärtusahel, tarneahelad, supply chain
  fi: toimitusketju, hankintaketju, arvoketju, supply chain
  fr: chaîne d'approvisionnement, chaîne logistique, supply-chain, chaîne de valeur, filière d'approvisionnement
  ga: slabhra soláthair, slabhra luacha
  hr: lanac opskrbe, opskrbni lanac, lanci opskrbe, dobavni lanac
  hu: ellátási lánc, beszállítói lánc, értéklánc, supply chain, szállítói lánc
  it: catena di fornitura, filiera, catena di approvvigionamento, supply chain, catena del valore, filiere
  lt: tiekimo grandinė, vertės grandinė, supply chain
  lv: piegādes ķēde, vērtības ķēde, supply chain, piegādes ķēžu, vērtības ķēžu
  mt: katina tal-provvista, ktajjen tal-provvista, supply chain
  nl: toeleveringsketen, bevoorradingsketen, supply chain, toeleveringsketens, keten, aanvoerketen
  pl: łańcuch dostaw, łańcuch wartości
  pt: cadeia de abastecimento, cadeia de fornecimento, cadeia logística, supply chain, cadeia de suprimentos
  ro: lanț de aprovizionare, lanț valoric, lanțuri de aprovizionare, supply chain, lanț logistic
  sk: dodávateľský reťazec, hodnotový reťazec
  sl: dobavna veriga, oskrbovalna veriga
  sv: leveranskedja, försörjningskedja, värdekedja, supply chain, varuförsörjning
  see: supplier, logistics, traceability, supply chain due diligence

supply chain due diligence:
  bg: надлежна проверка на веригата на доставки, дължима грижа за устойчивост
  cs: náležitá péče v dodavatelském řetězci
  da: due diligence i forsyningskæden, leverandøransvar
  de: Lieferkettengesetz, Sorgfaltspflichten, LkSG
  el: δέουσα επιμέλεια εφοδιαστικής αλυσίδας
  en: supply chain due diligence, responsible sourcing, CSDDD
  es: diligencia debida en la cadena de suministro, abastecimiento responsable
  et: tarneahela hoolsuskohustus
  fi: yritysvastuu toimitusketjussa, vastuullinen hankinta
  fr: devoir de vigilance, achats responsables
  ga: dícheall cuí slabhra soláthair
  hr: dužna pažnja u lancu opskrbe
  hu: ellátási lánc átvilágítás, kellő gondosság
  it: dovuta diligenza nella catena di fornitura, approvvigionamento responsabile
  lt: tiekimo grandinės išsamus patikrinimas, atsakingas tiekimas
  lv: piegādes ķēdes pienācīga rūpība
  mt: diliġenza dovuta fil-katina tal-provvista
  nl: ketenzorgplicht, zorgvuldigheidsplicht, verantwoorde inkoop
  pl: należyta staranność w łańcuchu dostaw
  pt: dever de diligência na cadeia de abastecimento, compras responsáveis
  ro: diligență necesară în lanțul de aprovizionare
  sk: náležitá starostlivosť v dodávateľskom reťazci
  sl: skrbni pregled dobavne verige
  sv: tillbörlig aktsamhet i leveranskedjan, ansvarsfulla inköp
  see: supply chain, fundamental rights

supplier:
  bg: доставчик, снабдител, доставчици, подизпълнител
  cs: dodavatel, subdodavatel, dodavatelský
  da: leverandør, underleverandør
  de: Lieferant, Zulieferer, Zulieferbetrieb
  el: προμηθευτής, προμηθεύτρια, υπεργολάβος
  en: supplier, subcontractor, vendor
  es: proveedor, subcontratista, suministrador
  et: tarnija, allhankija
  fi: tavarantoimittaja, alihankkija, ?toimittaja, alihankinta
  fr: fournisseur, sous-traitant, fournisseur industriel, sous-traitants
  ga: soláthraí, soláthróir, soláthraithe, soláthróirí, soláthróra
  hr: dobavljač, podizvođač, kooperant, isporučitelj
  hu: beszállító, szállító, alvállalkozó
  it: fornitore, subfornitore, terzista, subappalto
  lt: tiekėjas, subrangovas
  lv: piegādātājs, apakšuzņēmējs
  mt: fornitur, sottokuntrattur, supplier
  nl: leverancier, toeleverancier, onderaannemer
  pl: dostawca, poddostawca, podwykonawca, kooperant, kooperanci
  pt: fornecedor, subcontratado, subempreiteiro
  ro: furnizor, subcontractant, subcontractor
  sk: dodávateľ, subdodávateľ, dodávateľský
  sl: dobavitelj, podizvajalec, kooperant, podizvajalca
  sv: leverantör, underleverantör, leverantörer, underleverantörer
  see: supply chain, purchasing

purchasing:
  bg: снабдяване, отдел покупки, покупки за фирмата
  cs: podnikový nákup, zásobování, nákupčí, nákup materiálu
  da: indkøb, indkøbsafdeling
  de: Einkauf, Einkaufsabteilung
  el: προμήθειες, τμήμα προμηθειών, αγορές επιχείρησης, procurement
  en: purchasing, sourcing, e-procurement, purchase order, buying department, procurement department
  es: compras de empresa, aprovisionamiento, orden de compra, comprador profesional, departamento de compras, central de compras
  et: sisseost, ostujuhtimine, hankimine, sisseostja, ostujuht, sisseostu, ostujuhtimise
  fi: yrityksen hankinnat, osto-osasto, ostotilaus, hankintapäällikkö, ostotilauksen, ostomääräys
  fr: achats d'entreprise, approvisionnement, bon de commande, acheteur professionnel, e-achat
  ga: ceannach corparáideach, ordú ceannaigh
  hr: nabava, narudžbenica, nabavni, nabavljač
  hu: beszerzés, megrendelőlap, beszerző, beszerezni
  it: approvvigionamento, ufficio acquisti, ordine di acquisto, procurement, buyer
  lt: įmonės pirkimai, tiekimas, pirkimų skyrius, pirkimų vadybininkas
  lv: uzņēmuma iepirkumi, apgāde, iepirkumu speciālists, iepirkumu daļa, apgāžu
  mt: akkwist, ordni tax-xiri, procurement, xiri tal-kumpanija
  nl: inkoop, bedrijfsinkoop, inkooporder, inkoper, aankoopdienst
  pl: zaopatrzenie, dział zakupów, zamówienie zakupu, zakupy firmowe, kupiec, kupcy
  pt: aprovisionamento, compras empresariais, ordem de compra, departamento de compras, ordens de compra, central de compras
  ro: aprovizionare, comandă de achiziție, achiziții firmă, departament achiziții, comenzi de achiziție
  sk: podnikový nákup, zásobovanie, nákupca
  sl: nabava, naročilnica, nabavni, nabavnik
  sv: företagsinköp, inköpsorder, inköpsavdelning, köpa in, inköpschef
  see: supplier, public procurement, to buy

inventory:
  bg: складови наличности, инвентаризация, стокови запаси, инвентар, ревизия на склад
  cs: zásoby, skladové zásoby, inventura
  da: varebeholdning, lagerbeholdning, lagerstatus, lager, lagervarer, lagerføring, lagerantal
  de: Lagerbestand, Bestand, Inventur, Vorräte, auf Lager, Warenbestand, ?Lager
  el: απόθεμα, αποθέματα, απογραφή αποθεμάτων, αποθέματα αποθήκης, stock, στοκ
  en: inventory, stock level, stocktaking, ?stocks, ?stock
  es: existencias, nivel de stock, gestión de inventario, stock, inventario, control de stock
  et: laoseis, laovaru, inventuur, laojääk, kaubavaru, varud
  fi: varastosaldo, varastotilanne, inventaario, varastotuotteet, inventointi, varastotilanteen
  fr: stock de marchandises, gestion des stocks, état des stocks, ?inventaire, stocks
  ga: fardal, stoc earraí
  hr: zalihe, stanje skladišta, inventura, popis robe
  hu: készlet, raktárkészlet, leltár, készletek, raktári készlet, leltározás, raktárkészletek
  it: giacenza, scorte di magazzino, gestione scorte, inventario, scorte, gestione magazzino scorte
  lt: atsargos, prekių likutis, inventorizacija, sandėlio likučiai, inventorius, prekių likučio
  lv: krājumi, preču atlikumi, inventarizācija
  mt: inventarju, stokk, ħażniet, stock
  nl: voorraad, voorraadbeheer, voorraadniveau, magazijnvoorraad, stock, inventaris
  pl: stan magazynowy, zapasy, inwentaryzacja, remanent
  pt: inventário, existências, gestão de stocks, ?stock, stocks, controlo de stocks, estoque
  ro: inventar, stocuri de marfă, gestiune stocuri, ?stocuri, ?stoc, inventariere
  sk: zásoby, skladové zásoby, inventúra
  sl: zaloge, stanje zalog, inventura, popis zalog
  sv: lagersaldo, lagerstatus, inventering, lagerhållning, lagerartiklar, ?lager
  see: warehouse, product, purchasing

asset management:
  bg: управление на дълготрайни активи, управление на съоръжения
  cs: správa majetku, evidence majetku, majetek firmy, dlouhodobý majetek
  da: anlægsforvaltning, aktivstyring
  de: Anlagenmanagement, Anlagenverwaltung, Verwaltungsschale
  el: διαχείριση παγίων, διαχείριση εξοπλισμού
  en: equipment register, asset tracking, physical asset management, ?asset management
  es: gestión de activos físicos, gestión de equipos, seguimiento de activos
  et: varahaldus, seadmete register
  fi: omaisuudenhallinta, laiterekisteri
  fr: gestion des équipements, gestion du patrimoine technique, suivi des actifs
  ga: bainistíocht sócmhainní fisiceacha
  hr: upravljanje imovinom, evidencija opreme, osnovna sredstva, dugotrajna imovina
  hu: eszközgazdálkodás, eszköznyilvántartás
  it: gestione degli asset, gestione attrezzature, registro cespiti
  lt: turto valdymas, įrangos apskaita
  lv: aktīvu pārvaldība, iekārtu uzskaite, iekārtu uzskaišu
  mt: ġestjoni tal-assi fiżiċi
  nl: assetbeheer, assetmanagement, materieelbeheer
  pl: zarządzanie majątkiem, ewidencja środków trwałych, środki trwałe, majątek firmy
  pt: gestão de ativos físicos, gestão de equipamentos
  ro: gestiunea activelor, evidența echipamentelor
  sk: správa majetku, evidencia majetku, majetok firmy, dlhodobý majetok
  sl: upravljanje sredstev, evidenca opreme, osnovna sredstva, premoženje podjetja
  sv: anläggningsförvaltning, utrustningsregister
  see: maintenance, facility management

engineering:
  bg: инженерство, инженерингови услуги, инженер, проектант, инженерен, инженерни
  cs: inženýrství, projekční kancelář, inženýr, konstruktér, projektant
  da: ingeniørarbejde, rådgivende ingeniør, ingeniør, rådgivende ingeniørfirma, ingeniørfirma
  de: Ingenieurwesen, Ingenieurbüro, Konstruktionsbüro, Ingenieur, Engineering, Konstruktion, Ingenieurwissenschaften
  el: μηχανικός, ?μηχανική, τεχνικό γραφείο, μελετητής, μηχανολόγος
  en: engineering, engineer, engineering office, engineers, engineering firm
  es: ingeniería, ingeniero, oficina técnica
  et: insenertehnika, insener, projekteerimisbüroo, inseneribüroo, projekteerimine, projekteerija, projekteerimise
  fi: insinööritoimisto, insinööri, konetekniikka, suunnittelutoimisto
  fr: ingénierie, bureau d'études, ingénieur, ingénierie industrielle
  ga: innealtóireacht, innealtóir, innealtóirí, innealtóra
  hr: inženjerstvo, inženjer, projektant, projektni ured, inženjering
  hu: mérnöki szolgáltatás, mérnök, mérnökiroda, mérnökök, mérnöki iroda, tervezőiroda
  it: ingegneria, ingegnere, studio di ingegneria, ?progettazione
  lt: inžinerija, inžinierius, inžinieriai, inžinerinis, projektavimas
  lv: inženierija, inženieris, inženiertehnisks, projektēšana
  mt: inġinerija, inġinier, engineer
  nl: techniek, ingenieursbureau, ingenieur, engineering, technisch bureau
  pl: inżynieria, inżynier, biuro projektowe, inżynierowie, inżynieryjny, konstruktor
  pt: engenharia, engenheiro, gabinete de engenharia
  ro: inginerie, inginer, birou de proiectare
  sk: inžinierstvo, inžinier, projekčná kancelária, konštruktér, projektant
  sl: inženiring, inženir, inženirstvo, inženirji, projektant, konstruktor, projektivni biro
  sv: ingenjörskonst, ingenjör, teknikkonsult, ingenjörer, teknisk konsult, konstruktör
  see: product development, computer-aided design, civil engineering

product development:
  bg: разработване на продукти, продуктов дизайн, прототип, дизайн на продукт
  cs: vývoj výrobků, vývoj produktu, průmyslový design, prototyp, designér
  da: produktudvikling, industrielt design, prototype
  de: Produktentwicklung, Produktdesign, Prototyp, PLM
  el: ανάπτυξη προϊόντων, βιομηχανικός σχεδιασμός, πρωτότυπο προϊόντος, σχεδιασμός προϊόντων
  en: product development, product design, prototype, PLM
  es: desarrollo de producto, diseño industrial, prototipo, diseño de producto, PLM
  et: tootearendus, tootedisain, prototüüp, prototüübid, tootearendaja
  fi: tuotekehitys, teollinen muotoilu, prototyyppi, tuotekehityksen
  fr: développement produit, conception de produits, design industriel, prototype, design produit, prototypage, PLM
  ga: forbairt táirgí, dearadh táirgí, fréamhshamhail
  hr: razvoj proizvoda, industrijski dizajn, prototip
  hu: termékfejlesztés, terméktervezés, prototípus
  it: sviluppo prodotto, design industriale, prototipo, progettazione prodotto, PLM, design di prodotto
  lt: produktų kūrimas, gaminių projektavimas, prototipas, produkto dizainas
  lv: produktu izstrāde, produktu dizains, prototips, produktu izstrāžu
  mt: żvilupp tal-prodott, disinn tal-prodott, prototip
  nl: productontwikkeling, productontwerp, prototype, productontwerper, prototypes
  pl: rozwój produktu, wzornictwo przemysłowe, prototyp, projektowanie produktu
  pt: desenvolvimento de produto, design industrial, protótipo, design de produto, PLM
  ro: dezvoltare de produs, design industrial, prototip, prototipuri, design de produs
  sk: vývoj výrobkov, vývoj produktu, priemyselný dizajn, prototyp, dizajnér výrobkov
  sl: razvoj izdelkov, industrijsko oblikovanje, prototip
  sv: produktutveckling, industridesign, prototyp
  see: innovation, engineering, product

3D printing:
  bg: 3D печат, триизмерен печат, адитивно производство, 3D принтер, 3D принтиране
  cs: 3D tisk, aditivní výroba, 3D tiskárna, tisk 3D, 3D tiskáren
  da: 3D-print, additiv fremstilling, 3D-printing
  de: 3D-Druck, additive Fertigung
  el: τρισδιάστατη εκτύπωση, προσθετική κατασκευή, 3D printing, 3D εκτυπωτής, 3D εκτύπωση
  en: 3D printing, additive manufacturing, 3D printer
  es: impresión 3D, fabricación aditiva, impresora 3D, imprimir en 3D
  et: 3D printimine, kihtlisandustootmine, 3D printer, 3D-print, 3D prindi teenus, kihtlisandustootmise
  fi: 3D-tulostus, ainetta lisäävä valmistus, 3D-tulostin, 3D-tulostuksen, 3D-tulostimen
  fr: impression 3D, fabrication additive, imprimante 3D
  ga: priontáil 3D, priontáil 3T, déantúsaíocht bhreiseáin, printéir 3T, clódóireacht 3T
  hr: 3D ispis, aditivna proizvodnja, 3D printer, 3D print, 3D printanje
  hu: 3D nyomtatás, additív gyártás, 3D nyomtató
  it: stampa 3D, manifattura additiva, stampante 3D
  lt: 3D spausdinimas, adityvioji gamyba, 3D spausdintuvas, 3D printeris, 3D spauda
  lv: 3D drukāšana, 3D druka, aditīvā ražošana, 3D printeris, 3D printēšana
  mt: stampar 3D, manifattura addittiva, 3D printer, 3D printing, printer 3D
  nl: 3D-printen, additieve productie, 3D-printer
  pl: druk 3D, wytwarzanie przyrostowe, drukarka 3D
  pt: impressão 3D, fabrico aditivo, impressora 3D, imprimir em 3D
  ro: imprimare 3D, printare 3D, fabricație aditivă
  sk: 3D tlač, aditívna výroba, 3D tlačiareň
  sl: 3D tisk, aditivna proizvodnja, 3D tiskalnik, 3D print
  sv: 3D-utskrift, 3D-skrivare, additiv tillverkning, 3D-printer, 3D-printing
  see: manufacturing, computer-aided design

material:
  bg: материал, свойства на материалите, материалознание
  cs: materiál, materiálové vlastnosti, materiálový výzkum, materiálový
  da: materiale, materialeegenskaber
  de: Werkstoff, Material, Werkstoffdaten, Materialforschung, Materialien
  el: υλικά, επιστήμη υλικών, ιδιότητες υλικών, υλικό κατασκευής
  en: material, materials, material properties, materials science
  es: material, materiales, ciencia de materiales, composites, materiales compuestos
  et: materjal, materjaliteadus, materjalid
  fi: materiaali, materiaalitiede, materiaalitieteen
  fr: matériau, matériaux, science des matériaux, composites, matériaux composites
  ga: ábhar déantúsaíochta, eolaíocht na n-ábhar, ábhair déantúsaíochta
  hr: materijal, znanost o materijalima
  hu: anyagtudomány, anyagjellemzők, alapanyag, anyagok
  it: materiale, materiali, scienza dei materiali
  lt: medžiaga, medžiagotyra, medžiagų savybės
  lv: materiāls, materiālzinātne
  mt: materjal, xjenza tal-materjali
  nl: materiaal, materiaalkunde, materiaaleigenschappen, materialen
  pl: materiał, materiałoznawstwo, właściwości materiałów
  pt: material, materiais, ciência dos materiais
  ro: material, materiale, știința materialelor
  sk: materiál, materiálové vlastnosti, materiálový
  sl: material, materiali, znanost o materialih
  sv: material, materialvetenskap, materialegenskaper
  see: raw material, metal, plastic

raw material:
  bg: суровина, суровини, критични суровини
  cs: surovina, suroviny, kritické suroviny, surovinový
  da: råstof, råmateriale, råvare
  de: Rohstoff, Rohstoffe, kritische Rohstoffe, seltene Erden
  el: πρώτη ύλη, πρώτες ύλες, σπάνιες γαίες, λίθιο
  en: raw material, critical raw materials, rare earths, commodity, lithium, critical minerals
  es: materia prima, materias primas, tierras raras, litio, minerales críticos
  et: tooraine, toore, haruldased muldmetallid, toormaterjal, toormaterjali
  fi: raaka-aine, kriittiset raaka-aineet, harvinaiset maametallit
  fr: matière première, matières premières critiques, terres rares, lithium, métaux rares
  ga: amhábhar, amhábhair
  hr: sirovina, sirovine, kritične sirovine, sirovinski
  hu: nyersanyag, kritikus nyersanyagok, ritkaföldfémek
  it: materia prima, materie prime, terre rare, litio, minerali critici, materiali critici
  lt: žaliava, žaliavos, retieji žemės elementai
  lv: izejviela, izejvielas, retzemju metāli
  mt: materja prima, materja prima kritika
  nl: grondstof, grondstoffen, zeldzame aardmetalen
  pl: surowiec, surowce krytyczne, metale ziem rzadkich, surowce
  pt: matéria-prima, matérias primas, terras raras, lítio, minerais críticos
  ro: materie primă, materii prime, pământuri rare, litiu
  sk: surovina, suroviny, kritické suroviny, surovinový
  sl: surovina, surovine, redke zemlje
  sv: råvara, råmaterial, sällsynta jordartsmetaller
  see: mining, material, metal

metal:
  bg: метал, алуминий, цветни метали, ?мед, метален, сребро, мед и алуминий
  cs: kov, hliník, měď, kovový, stříbro, stříber
  da: metal, aluminium, kobber, guld, sølv
  de: Metall, Aluminium, Kupfer, Metalllegierung, Gold, Silber
  el: μέταλλο, αλουμίνιο, χαλκός, χρυσός και ασήμι, μεταλλικός
  en: metal, aluminium, copper, zinc
  es: metal, aluminio, cobre, cinc
  et: metall, alumiinium, vask, metallid, hõbe, vanametall, vanametalli
  fi: metalli, alumiini, kupari, kulta, hopea
  fr: métal, aluminium, cuivre, métallique, zinc
  ga: miotal, alúmanam, copar, miotail, ór
  hr: metal, aluminij, bakar, metalni, zlato, srebro
  hu: fém, alumínium, réz, ezüst
  it: metallo, alluminio, rame, zinco
  lt: metalas, aliuminis, varis, auksas, sidabras
  lv: metāls, alumīnijs, varš, zelts, sudrabs, metāllūžņi
  mt: metall, aluminju, ram, deheb, fidda
  nl: metaal, aluminium, koper, goud, zilver
  pl: metal, aluminium, miedź, złoto, srebro
  pt: metal, alumínio, cobre, zinco
  ro: metal, aluminiu, cupru, zinc
  sk: kov, hliník, meď, kovový, zlato, striebro
  sl: kovina, aluminij, baker, kovinski, zlato, srebro
  sv: metall, aluminium, koppar, guld, silver, legering
  see: steel, metalworking, raw material

steel:
  bg: стомана, желязо, черна металургия, стоманен, железен
  cs: ocel, železo, hutnictví, ocelový, železný, hutě, ocelárna
  da: stål, jern, stålværk, stålindustri, jernvarer
  de: Stahl, Eisen, Stahlwerk
  el: χάλυβας, σίδηρος, ατσάλι, σίδερο, ανοξείδωτο, χαλυβουργία
  en: steel, iron, steelworks, stainless steel, steel mill
  es: acero, hierro, siderurgia, aceros, acería, inoxidable, siderúrgico
  et: teras, terasetööstus, raud, teraskonstruktsioon
  fi: teräs, rauta, terästeollisuus, terästehdas, rautatuotteet, teräksen, terästeollisuuden
  fr: acier, sidérurgie, aciérie, ?fer, inox
  ga: cruach, iarann, iarainn
  hr: čelik, željezo, čelični, čeličana, željezara
  hu: acél, vas, acélipar, vasmű, acélszerkezet, vasművek, acélszerkezetek
  it: acciaio, ferro, siderurgia, acciaieria, inox
  lt: plienas, geležis
  lv: tērauds, dzelzs
  mt: azzar, ħadid, stainless steel
  nl: staal, ijzer, staalfabriek, staalindustrie
  pl: stal, żelazo, hutnictwo, huta, żelazny
  pt: aço, siderurgia, ?ferro, aços, inox
  ro: oțel, siderurgie, fier, oțeluri, inox, combinat siderurgic
  sk: oceľ, železo, hutníctvo, oceľový, železný, U.S. Steel, hutníctvo železa
  sl: jeklo, železo, jeklen, jeklarna, železarna, jekel
  sv: stål, järn, stålverk, stålindustri, järnverk
  see: metal, metalworking

metalworking:
  bg: металообработка, заваряване, леене, заварчик, шлосер, ковач, заварки
  cs: kovovýroba, svařování, slévárna, svářeč, svařovat, zámečník, kovář
  da: metalbearbejdning, svejsning, støberi, svejse, smed, smedje
  de: Metallverarbeitung, Schweißen, Gießerei, Blechbearbeitung, Schlosserei, Schlosser
  el: μεταλλουργία, συγκόλληση, χυτήριο, μηχανουργείο, μεταλλικές κατασκευές
  en: metalworking, welding, foundry, metal fabrication, welder, sheet metal, blacksmith
  es: metalurgia, soldadura, fundición, soldador, cerrajería, calderería, metalúrgico
  et: metallitöötlus, keevitamine, keevitaja, keevitus, metallitööd, sepp, keevitamise
  fi: metalliteollisuus, hitsaus, valimo, hitsata, hitsaaja, peltiseppä, seppä
  fr: métallurgie, soudage, fonderie, chaudronnerie, soudeur, soudure, ferronnerie
  ga: miotalóireacht, táthú, táthaire, gabha, táthaithe
  hr: metaloprerada, zavarivanje, ljevaonica, zavarivač, bravar, variti, kovač
  hu: fémmegmunkálás, hegesztés, öntöde, lakatos, hegeszteni, hegesztő, kovács
  it: metalmeccanica, saldatura, fonderia, carpenteria metallica, saldatore, metallurgia, fabbro
  lt: metalo apdirbimas, suvirinimas, liejykla, suvirintojas, metalo gaminiai, kalvis, metalo konstrukcijos
  lv: metālapstrāde, metināšana, lietuve, metinātājs, metālizstrādājumi, metāla konstrukcijas, kalējs
  mt: xogħol tal-metall, iwweldjar, welder, ħaddied, xogħol tal-ħadid
  nl: metaalbewerking, lassen, gieterij, lasser, smid, metaalbewerker
  pl: obróbka metali, spawanie, odlewnia, spawacz, ślusarz, spawarka, odlewy
  pt: metalomecânica, soldadura, fundição, soldador, serralharia, serralheiro, metalurgia
  ro: prelucrarea metalelor, sudură, turnătorie, sudor, lăcătuș, fierar, confecții metalice
  sk: kovospracovanie, zváranie, zlievareň, zvárač, zvárať, zámočník, kováč
  sl: kovinarstvo, varjenje, livarna, varilec, ključavničar, variti, kovač
  sv: metallbearbetning, svetsning, gjuteri, svetsa, plåtslagare, smide
  see: metal, steel, machine tool

plastic:
  bg: пластмаса, пластмасови изделия, полимер, пластмасов, найлон, фолио
  cs: plast, plasty, vstřikování plastů, plastový, umělá hmota, fólie
  da: plast, plastindustri, sprøjtestøbning, plastik, plastmaterialer
  de: Kunststoff, Plastik, Spritzguss, Polymer
  el: πλαστικό, πλαστικά, πολυμερές, πλαστικός
  en: plastic, plastics, polymer, injection moulding, rubber, PVC, plastic products
  es: plástico, polímero, inyección de plástico, caucho, PVC, goma
  et: plast, plastmass, survevalu, plastid, kile, plastikust
  fi: muovi, muoviteollisuus, ruiskuvalu, muovituotteet, muoviteollisuuden
  fr: plastique, matière plastique, plasturgie, injection plastique, caoutchouc, PVC
  ga: plaisteach, polaiméir, polaiméirí
  hr: plastika, polimer, plastičan, folija, plastični
  hu: műanyag, fröccsöntés, polimer, műanyagipar
  it: plastica, materie plastiche, stampaggio plastica, materiale plastico, gomma, PVC
  lt: plastikas, plastmasė, polimeras, plastikinis
  lv: plastmasa, polimērs, plastika
  mt: plastik, polimeru, plastiks
  nl: kunststof, plastic, spuitgieten, kunststoffen, polymeer
  pl: tworzywo sztuczne, plastik, tworzywa sztuczne, tworzywa, folia
  pt: plástico, polímero, injeção de plástico, borracha, PVC
  ro: plastic, mase plastice, polimer, materiale plastice, cauciuc, PVC
  sk: plast, plasty, vstrekovanie plastov, plastový, umelá hmota, fólia, fólií
  sl: plastika, plastična masa, polimer, plastičen, folija, umetna masa
  sv: plast, plastindustri, formsprutning, plastdetaljer
  see: material, packaging, chemical industry

wood:
  bg: дървен материал, дървообработване, дървесина, дървен, дъски, талпи
  cs: dřevo, řezivo, dřevozpracující průmysl, dřevěný, prkna, pila na dřevo
  da: tømmer, ?træ, træindustri, brædder, planker, snedker, savværk
  de: Holz, Schnittholz, Sägewerk, Holzwirtschaft, Bauholz, Bretter, Tischler
  el: ξύλο, ξυλεία, ξύλινος, ξυλουργός, πριστήριο
  en: wood, timber, sawmill, carpenter, joinery, carpentry, lumber
  es: madera, aserradero, carpintería, carpintero, tablones
  et: puit, puidutööstus, saeveski, puidu, saematerjal, tisler, saetööstus
  fi: puutavara, puuteollisuus, saha, lankku, lauta, sahatavara, puuseppä
  fr: filière bois, bois d'œuvre, scierie, ?bois, menuiserie, menuisier, charpente
  ga: adhmad, muileann sábhadóireachta, adhmaid, siúinéir, siúinéirí
  hr: drvna industrija, drvna građa, pilana, ?drvo, drvo za gradnju, daske, drveni
  hu: faanyag, faipar, fűrészüzem, deszka, faáru, asztalos, fűrészáru
  it: legno, legname, segheria, falegname, falegnameria, tavole di legno
  lt: mediena, medienos pramonė, lentpjūvė, medis statybai, lentos, stalius
  lv: koksne, kokapstrāde, kokzāģētava, zāģmateriāli, galdnieks, dēļi, kokmateriāli
  mt: injam, mastrudaxxa, carpenter, twavel
  nl: hout, houtindustrie, houtzagerij, planken, timmerman, timmerhout
  pl: drewno, przemysł drzewny, tartak, drewniany, drzewny, deski, drewien
  pt: madeira, serração, carpintaria, carpinteiro, marceneiro
  ro: lemn, cherestea, industria lemnului, tâmplărie, scândură, lemne de construcție
  sk: drevo, rezivo, drevospracujúci priemysel, píla, drevený, dosky
  sl: les, lesna industrija, žaga, lesen, deske, mizarski les
  sv: trävara, virke, sågverk, träindustri, trä, plankor, timmer
  see: forestry, furniture, building material

paper:
  bg: хартия, целулоза, хартиена промишленост, хартиен, картон, велпапе
  cs: papír, celulóza, papírenský průmysl, papírový, karton, lepenka, lepenek
  da: papir, papirindustri, papmasse, pap, papirfabrik
  de: Papier, Zellstoff, Pappe, Papierindustrie, Karton
  el: χαρτί, χαρτοβιομηχανία, χάρτινος, χαρτόνι
  en: paper industry, paper, pulp, cardboard, stationery, paper mill
  es: papel, celulosa, industria papelera, cartón, papelería
  et: paber, tselluloos, paberitööstus, papp, kartong
  fi: paperi, sellu, paperiteollisuus, pahvi, kartonki, paperitehdas, paperiteollisuuden
  fr: papier, pâte à papier, industrie papetière, carton, papeterie
  ga: páipéar, laíon, cairtchlár
  hr: papir, celuloza, papirna industrija, karton za kutije, papirnat
  hu: papír, cellulóz, papíripar, karton, papírgyár
  it: cellulosa, ?carta, industria cartaria, cartiera, cartone, cartoleria
  lt: popierius, celiuliozė, kartonas
  lv: papīrs, celuloze, papīra ražošana, kartons
  mt: industrija tal-karta, karta u kartun, karti, ?kartun
  nl: papier, papierindustrie, karton, kartonnen
  pl: papier, celuloza, przemysł papierniczy, papierniczy, karton, tektura
  pt: papel, pasta de papel, indústria papeleira, cartão canelado
  ro: hârtie, celuloză, industria hârtiei, ?carton, papetărie
  sk: papier, celulóza, papierenský priemysel, papierový, kartón, lepenka, lepeniek
  sl: papir, celuloza, papirna industrija, papirnica, papirnat
  sv: papper, pappersmassa, pappersindustri, kartong, pappersbruk
  see: wood, packaging, printing

glass:
  bg: стъкло, керамика, порцелан, стъклен, стъклар
  cs: sklo, keramika, sklářství, skleněný, sklenář, sklárna, skel
  da: glas, keramik, glasplade, porcelæn
  de: Glas, Keramik, Glasindustrie, Porzellan
  el: ?γυαλί, κεραμικά, υαλουργία, τζάμι, υαλικά, πλακάκια
  en: glass, ceramics, glazier, window glass
  es: vidrio, cerámica, ?cristal, cristalería, cristalero
  et: klaas, keraamika, klaasid, keraamiline, plaadid, keraamilise
  fi: lasi, keramiikka, lasiteollisuus, lasitus, posliini, lasiteollisuuden, lasituksen
  fr: verre, céramique, industrie du verre, verrerie, vitrage
  ga: gloine, ceirmeach, tíleanna, cré-earraí
  hr: staklo, keramika, staklar, stakleni, stakala
  hu: üveg, kerámia, üvegipar, porcelán, üveges, kerámiák, porcelánok
  it: vetro, ceramica, industria del vetro, vetreria, vetraio
  lt: stiklas, keramika, plytelės, keraminis
  lv: stikls, keramika, flīzes
  mt: ħġieġ, ċeramika, madum, fuħħar
  nl: glas, keramiek, glasindustrie, glazen, porselein
  pl: szkło, ceramika, szklany, szyba, szklarz, szkieł
  pt: vidro, cerâmica, vidraceiro
  ro: sticlă, ceramică, ?geam, ?geamuri, sticlărie
  sk: sklo, keramika, sklárstvo, sklenený, sklenár
  sl: steklo, keramika, steklen, steklar, stekel
  sv: glas, keramik, glasindustri, glasruta, porslin, glasbruk
  see: material, building material

textile:
  bg: текстил, плат, текстилна промишленост, текстилен, тъкани, текстилни
  cs: textil, ?látka, textilní průmysl, textilní, tkanina
  da: tekstil, ?stof, tekstilindustri, uld, garn
  de: Textil, ?Stoffe, Textilindustrie, Gewebe, Textilien, Wolle
  el: ύφασμα, κλωστοϋφαντουργία, υφαντουργία, κλωστές
  en: textile, fabric, textile industry, yarn, cloth
  es: textil, tejido textil, industria textil, ?telas, hilatura, tejidos
  et: tekstiil, kangas, tekstiilitööstus, tekstiilid, õmblus, õmblemine, õmblemise
  fi: tekstiili, kangas, tekstiiliteollisuus, kankaat, villa, lanka, kankaan
  fr: textile, tissu, industrie textile, tissus, filature
  ga: teicstíl, fabraic, olann, éadach, fuáil, teicstílí, teicstíola
  hr: tekstil, tkanina, tekstilna industrija, platno, tekstilni
  hu: textil, szövet, textilipar, kelme, gyapjú, szövetek
  it: tessile, tessuto, industria tessile, stoffa
  lt: tekstilė, audinys, tekstilės pramonė, siuvimas, siuvykla, siuvėja
  lv: tekstils, audums, tekstilrūpniecība, šūšana, šuvējs
  mt: tessuti, industrija tat-tessuti, drapp, ħjata, ħajjata
  nl: textiel, ?stof, textielindustrie, wol, weefsel, ?stoffen
  pl: tekstylia, tkanina, przemysł włókienniczy, tekstylny, włókiennictwo, materiał na ubrania
  pt: têxtil, tecido, indústria têxtil, fiação, têxteis, malhas
  ro: textile, țesătură, industria textilă, material textil, stofă, croitorie
  sk: textil, textilný priemysel, tkanina, látka na šitie, textilný, látky
  sl: tekstil, tkanina, tekstilna industrija, blago za šivanje, tekstilni
  sv: textil, tyg, textilindustri, ull
  see: clothing, material

clothing:
  bg: облекло, дрехи, обувки, мода, рокля, детски дрехи
  cs: oblečení, oděvy, obuv, móda, oblečení pro děti, šaty, hadry
  da: tøj, beklædning, sko, mode, bukser, jakke, tøjbutik
  de: Kleidung, Bekleidung, Schuhe, Mode, Klamotten, Kleider, Hosen
  el: ρούχα, ένδυση, υποδήματα, μόδα, ενδύματα, παπούτσια
  en: clothing, fashion, shoes, apparel, garments, ?dress
  es: ropa, moda, calzado, zapatos, prendas, ropa de trabajo, vestir
  et: rõivad, riided, jalatsid, mood, kingad, rõivapood, jalanõud
  fi: vaatteet, muoti, kengät, vaatetus, vaate, kenkä, housut
  fr: vêtements, habillement, chaussures, ?mode, fringues, prêt-à-porter
  ga: éadaí, faisean, bróga, bróg, éide, geansaí
  hr: odjeća, moda, obuća, cipele, haljina, odjeća za djecu, roba za obući
  hu: ruházat, ruha, divat, cipő, kabát, nadrág, ruhabolt
  it: abbigliamento, moda, calzature, scarpe, vestiti, sartoria, capi di abbigliamento
  lt: drabužiai, apranga, avalynė, mada, rūbai, batai
  lv: apģērbs, apavi, mode, drēbes, kurpes, zābaki
  mt: ħwejjeġ, ilbies, moda, żraben, libsa, qomos, żarbuna
  nl: kleding, mode, schoenen, kleren, jas, broek, kledij
  pl: odzież, ubrania, obuwie, moda, buty, ciuchy, sukienka
  pt: vestuário, roupa, moda, calçado, sapatos, confeção, fatos
  ro: îmbrăcăminte, haine, modă, încălțăminte, pantofi, confecții
  sk: oblečenie, odevy, obuv, móda, topánky, šaty, oblečenie pre deti
  sl: oblačila, moda, obutev, obleka, čevlji, oblačila za otroke, oblačilni
  sv: kläder, mode, skor, klädesplagg, sko, byxor, jackor
  see: textile, shop

furniture:
  bg: мебели, обзавеждане, легло, шкаф, диван, маса
  cs: nábytek, vybavení interiéru, nábytkový, skříň, postel, sedačka, stůl
  da: møbler, møbel, indretning, sofa, stol, bord, kontormøbler
  de: Möbel, Einrichtung, Möbelindustrie, Sofa, Tisch, Stühle, Büromöbel
  el: έπιπλα, έπιπλο, επίπλωση, καναπές, έπιπλα γραφείου
  en: furniture, furnishing, chairs, ?tables, office furniture, ?desk
  es: muebles, mobiliario, sillas, muebles de oficina, mesas, mesa
  et: mööbel, sisustus, diivan, mööblipood, köögimööbel, kontorimööbel, mööbli
  fi: huonekalut, kalusteet, sisustus, sohva, pöytä, tuoli, toimistokalusteet
  fr: meuble, mobilier, ameublement, ?chaise, ?table, bureau meuble
  ga: troscán, cathaoir, tolg, bord cistine, troscáin
  hr: namještaj, ormar, krevet, kauč, stol, salon namještaja
  hu: bútor, lakberendezés, asztal, szék, kanapé, irodabútor
  it: mobili, arredamento, mobile d'arredo, ?mobile, ?tavoli, mobilificio, sedie
  lt: baldai, sofa
  lv: mēbeles, dīvāns
  mt: għamara, sufan, furniture, mejda, siġġijiet
  nl: meubels, meubilair, tafel, stoelen, kantoormeubilair, ?kast, bureaustoel
  pl: meble, umeblowanie, mebel, kanapa, szafa, biurko, biurek
  pt: móveis, mobiliário, ?móvel, cadeiras, mesa, mesas, mobília
  ro: mobilă, mobilier, ?mobile, scaune, mobilă la comandă, mese, masă
  sk: nábytok, zariadenie interiéru, nábytkový, skriňa, posteľ, stôl, sedačka
  sl: pohištvo, notranja oprema, pohištven, omara, postelja, kavč, miza
  sv: möbler, inredning, möbel, möblera, stol, soffa, kontorsmöbler
  see: wood, shop

chemical industry:
  bg: химическа промишленост, химикали, химични вещества, химически вещества
  cs: chemický průmysl, chemikálie, chemické látky, chemických látek
  da: kemisk industri, kemikalier
  de: chemische Industrie, Chemikalien, Chemieindustrie, REACH
  el: χημική βιομηχανία, χημικές ουσίες, χημικά, χημική ουσία, REACH
  en: chemical industry, chemicals, chemical substance, REACH, chemical company, chemical plant
  es: industria química, productos químicos, sustancias químicas, química industrial
  et: keemiatööstus, kemikaal, kemikaalid, keemiatooted, REACH
  fi: kemianteollisuus, kemikaali, kemialliset aineet, kemianteollisuuden
  fr: industrie chimique, produits chimiques, substance chimique, chimie industrielle, usine chimique
  ga: tionscal ceimiceach, ceimiceáin
  hr: kemijska industrija, kemikalije, kemijske tvari
  hu: vegyipar, vegyi anyag, vegyszer
  it: industria chimica, prodotti chimici, sostanze chimiche, aziende chimiche, chimica industriale
  lt: chemijos pramonė, cheminės medžiagos, chemikalai
  lv: ķīmiskā rūpniecība, ķimikālijas, ķīmiskās vielas
  mt: industrija kimika, sustanzi kimiċi
  nl: chemische industrie, chemicaliën, chemische stoffen
  pl: przemysł chemiczny, chemikalia, substancje chemiczne, chemiczne substancje, chemikalium
  pt: indústria química, produtos químicos, substâncias químicas
  ro: industria chimică, substanțe chimice, produse chimice, combinat chimic, produs chimic
  sk: chemický priemysel, chemikálie, chemické látky, chemických látok
  sl: kemijska industrija, kemikalije, kemične snovi
  sv: kemisk industri, kemikalier, kemiska ämnen
  see: chemistry, plastic, industry

electronics:
  bg: електроника, електронни компоненти, електронен, електронна платка, електронни части, електронни
  cs: elektronika, elektronické součástky, elektronický, elektro, plošný spoj, elektronických součástek
  da: elektronik, elektroniske komponenter, elektronisk, printplade
  de: Elektronik, Elektrotechnik, Leiterplatte, elektronische Bauteile
  el: ηλεκτρονικά, ηλεκτρονικά εξαρτήματα, ηλεκτρονικός
  en: electronics, electronic components, circuit board
  es: electrónica, componentes electrónicos, circuitos impresos
  et: elektroonika, elektroonikakomponendid, elektroonikapood, elektroonikaseadmed, elektroonikapoe, elektroonikapoodi
  fi: elektroniikka, elektroniikkakomponentit, piirilevy, elektroninen, elektronisen
  fr: électronique, composants électroniques, circuit imprimé
  ga: leictreonaic, leictreonach
  hr: elektronika, elektroničke komponente, elektronički, elektroničar, tiskana pločica
  hu: elektronika, elektronikai alkatrészek, elektronikus, nyomtatott áramkör, elektronikai
  it: elettronica, componenti elettronici, circuiti stampati, schede elettroniche
  lt: elektronika, elektronikos komponentai, elektroninis įrenginys
  lv: elektronika, elektroniskās komponentes, elektronisks
  mt: elettronika
  nl: elektronica, printplaat, elektrotechniek, elektronisch
  pl: elektronika, podzespoły elektroniczne, elektroniczny, płytka drukowana, płytek drukowanych
  pt: eletrônica, componentes eletrónicos, circuitos impressos
  ro: electronică, componente electronice, circuite, circuite imprimate
  sk: elektronika, elektronické súčiastky, elektronický, elektro, plošný spoj, elektronických súčiastok
  sl: elektronika, elektronske komponente, elektronski, tiskano vezje
  sv: elektronik, elektronikkomponenter, kretskort, elektronisk, elektronikprodukter
  see: semiconductor, sensor, component

semiconductor:
  bg: полупроводник, микрочип, чипове, полупроводници
  cs: polovodič, čip, mikročip
  da: halvleder, mikrochip, chip, computerchip
  de: Halbleiter, Mikrochip, Mikroelektronik, Chips, Mikrochips, Chip
  el: ημιαγωγός, μικροτσίπ, μικροηλεκτρονική, τσιπ, chip
  en: semiconductor, microchip, microelectronics, chips
  es: semiconductor, microchip, microelectrónica, chips, microchips
  et: pooljuht, kiip, mikroelektroonika, kiibid, mikrokiip
  fi: puolijohde, mikrosiru, mikroelektroniikka, siru, puolijohteet
  fr: semi-conducteur, puce électronique, microélectronique, semiconducteur
  ga: leathsheoltóir, micrishlis, sliseanna, micrishliseanna, leathsheoltóirí, leathsheoltóra
  hr: poluvodič, mikročip, čip
  hu: félvezető, mikrocsip, csip, chip
  it: semiconduttore, microchip, microelettronica, ?chip, microprocessori industria
  lt: puslaidininkis, lustas, mikroschema
  lv: pusvadītājs, mikroshēma, čips, mikročipi
  mt: semikonduttur, mikroċippa, ċippa, ċipep
  nl: halfgeleider, microchip, micro-elektronica, chip
  pl: półprzewodnik, mikroukład, mikroelektronika, chip, czip, układ scalony
  pt: semicondutor, microeletrónica, chips, microchip
  ro: semiconductor, microcip, microelectronică, cipuri, cip, semiconductoare
  sk: polovodič, mikročip, čip
  sl: polprevodnik, mikročip, mikroelektronika, čip
  sv: halvledare, mikrochip, mikroelektronik, chip, chipp, datorchip
  see: electronics, processor

mining:
  bg: добив на полезни изкопаеми, мина, каменоломна, миньор, рудник, кариера, рудници
  cs: těžba nerostů, hornictví, důl, lom, doly, horník, těžba
  da: minedrift, råstofindvinding, grusgrav, råstofgrav
  de: Bergbau, Bergwerk, Steinbruch, Kiesgrube, Mine
  el: εξόρυξη, ορυχείο, λατομείο, μεταλλείο
  en: mining, mine, quarry, mineral extraction, miner
  es: minería, mina, cantera, explotación minera, minero, áridos
  et: kaevandamine, kaevandus, ?karjäär, kaevandused, kaevandama, kaevandamise
  fi: kaivostoiminta, kaivos, louhos, kaivokset, malmi, malminetsintä, louhoksen
  fr: exploitation minière, mine, industrie extractive, ?carrière, minier, granulats
  ga: mianadóireacht, mianach, cairéal, cairéil
  hr: rudarstvo, rudnik, kamenolom, rudar, rudnici, kamenolomi
  hu: bányászat, bánya, kőfejtő, kavicsbánya, bányászati
  it: attività estrattiva, miniera, cava, miniere, minerario
  lt: kasyba, kasykla, karjeras
  lv: ieguves rūpniecība, karjers, derīgo izrakteņu ieguve, raktuves
  mt: estrazzjoni tal-minerali, minjiera, barriera
  nl: mijnbouw, steengroeve, ontginning, ?mijn, groeve
  pl: górnictwo, kopalnia, kamieniołom, górnik, górniczy, wydobycie, kamieniołomu
  pt: exploração mineira, pedreira, indústria extrativa, minas, mineiro, mineração
  ro: minerit, mină, carieră de piatră, industria extractivă, ?cariere, balastieră
  sk: baníctvo, baňa, kameňolom, ťažba nerastov, baník, ťažba, lom
  sl: rudarstvo, rudnik, kamnolom, rudar, kamnolomi
  sv: gruvdrift, gruva, stenbrott, gruvindustri, malm, gruvbolag
  see: raw material, geology

construction:
  bg: строителство, строеж, строителен, строя, строителна фирма, строителни
  cs: stavebnictví, ?stavba, stavební, stavět, stavebník, stavební firma
  da: byggeri, byggebranche, bygge og anlæg, byggefirma, entreprenør, nybyggeri, bygge
  de: Bauwesen, Bauwirtschaft, Baugewerbe, Bau, Bauunternehmen, Baufirma, Neubau
  el: κατασκευές, οικοδομή, κατασκευαστικός κλάδος, οικοδομικές εργασίες, κατασκευαστική εταιρεία, χτίζω, εργολάβος
  en: construction, building industry, builder, construction company, building contractor
  es: construcción, sector de la construcción, construir, constructora, ?obras, albañilería, empresa constructora
  et: ehitus, ehitamine, ehitaja, ehitama, ehitusfirma, ehitusettevõte, ehitustööd
  fi: rakentaminen, rakennusala, rakentaa, rakennusliike, rakennusyritys, uudisrakentaminen, urakoitsija
  fr: construction, BTP, secteur du bâtiment, construire, ?travaux, entreprise de construction, constructions neuves
  ga: foirgníocht, tógáil, tógálaí, tógálaithe, comhlacht tógála, conraitheoir, foirgníochta
  hr: građevinarstvo, gradnja, građevinski, graditi, građevina radovi, građevinska tvrtka
  hu: építőipar, építkezés, építkezni, építés, kivitelező, építőipari cég
  it: edilizia, costruzioni, costruire, edile, impresa edile, lavori edili
  lt: statyba, statybos, statybininkas, statyti, rangovas
  lv: būvniecība, celtniecība, celtnieks, būvēt, būvfirma, būvnieks, būvdarbi
  mt: kostruzzjoni, bennej, bini ġdid, kuntrattur, bennejja
  nl: bouw, bouwsector, bouwnijverheid, aannemer, bouwbedrijf, nieuwbouw, bouwbedrijven
  pl: budownictwo, budowa, budowlany, budować, budowlaniec, firma budowlana, budowlańcy
  pt: construção, construção civil, construir, construtora, empreiteiro, ?obras, empresa de construção
  ro: construcții, industria construcțiilor, firmă de construcții, constructor, construiesc
  sk: stavebníctvo, ?stavba, stavebný, stavať, stavebná firma
  sl: gradbeništvo, gradnja, graditi, gradbeni, gradbinec, gradbeno podjetje, gradbinca
  sv: byggande, byggbransch, byggnation, byggföretag, byggfirma, nybyggnation
  see: construction site, building material, civil engineering, building permit

construction site:
  bg: строителна площадка, строителен обект
  cs: staveniště, stavbyvedoucí
  da: byggeplads, byggepladser, byggeprojekt, byggeleder
  de: Baustellenmanagement, Bauprojekt, Bauleitung
  el: εργοτάξιο, εργοτάξια
  en: construction site, construction project, building site
  es: obra de construcción, proyecto de construcción, ?obra, obras en curso, obras de construcción
  et: ehitusplats, ehitusobjekt, ehitusplatsid, ehitusobjekti
  fi: rakennustyömaa, rakennushanke, työmaa
  fr: chantier de construction, projet de construction, chantier, travaux en cours
  ga: láithreán tógála
  hr: gradilište
  hu: építési terület, építési projekt, építésvezető
  it: cantiere edile, cantiere, cantieri, cantieri edili
  lt: statybvietė, statybų aikštelė, statybviečių
  lv: būvlaukums, būvobjekts
  mt: sit tal-kostruzzjoni
  nl: bouwplaats, bouwproject, bouwwerf, werf, bouwplaatsen
  pl: plac budowy, inwestycja budowlana, budowy w mieście, kierownik budowy
  pt: estaleiro de obras, projeto de construção, ?obra, estaleiro, obra em curso
  ro: șantier, șantier de construcții, lucrări în curs
  sk: stavenisko, stavbyvedúci
  sl: gradbišče
  sv: byggarbetsplats, byggprojekt, byggplats, bygge
  see: construction, construction machinery, road works

building material:
  bg: строителни материали, бетон, цимент, тухли, строителен материал, керемиди
  cs: stavební materiál, beton, cement, cihly, betonový, materiál na stavbu
  da: byggemateriale, byggematerialer, beton, cement
  de: Baustoff, Baumaterial, Beton, Zement
  el: δομικά υλικά, σκυρόδεμα, τσιμέντο, οικοδομικά υλικά, τούβλα, μπετόν
  en: building material, construction product, concrete, cement, bricks, building supplies
  es: material de construcción, hormigón, cemento, ladrillos
  et: ehitusmaterjal, betoon, tsement, ehitusmaterjalid, kipsplaat, tellis, tsemendi
  fi: rakennusmateriaali, rakennustuote, betoni, sementti, rakennustarvikkeet, tiili, rakennusaineet
  fr: matériau de construction, produit de construction, béton, ciment, matériaux de construction, briques, béton armé
  ga: ábhar tógála, coincréit, suimint, ábhair thógála, brící
  hr: građevinski materijal, beton, cement, cigla, betonski, građevni materijal
  hu: építőanyag, beton, cement, tégla, homok, tüzép, cementek
  it: materiale da costruzione, calcestruzzo, cemento, materiali edili, mattoni
  lt: statybinės medžiagos, betonas, cementas, plytos, blokeliai, gipskartonis
  lv: būvmateriāli, betons, cements, ķieģeļi, ģipškartons
  mt: materjal tal-bini, konkos, siment, bricks, ġebel
  nl: bouwmateriaal, bouwproduct, beton, cement, bouwmaterialen, bakstenen, zand
  pl: materiały budowlane, beton, cement, cegła, pustaki, cegieł
  pt: material de construção, betão, cimento, materiais de construção, tijolos, concreto
  ro: materiale de construcții, beton, ciment, cărămizi, cărămidă, BCA
  sk: stavebný materiál, betón, cement, tehla, betónový
  sl: gradbeni material, beton, cement, opeka, betonski
  sv: byggmaterial, byggprodukt, betong, cement
  see: construction, wood, glass

building information modelling:
  bg: BIM, строително информационно моделиране
  cs: BIM, informační model stavby
  da: BIM, bygningsinformationsmodel
  de: BIM, Bauwerksdatenmodellierung, digitales Bauwerksmodell, Building Information Modeling
  el: BIM, μοντελοποίηση κτιριακών πληροφοριών
  en: building information modelling, BIM, IFC model
  es: BIM, modelado de información de construcción
  et: BIM, ehitusinfo modelleerimine, mudelprojekteerimine, mudelprojekteerimise
  fi: BIM, rakennuksen tietomalli, tietomallinnus, tietomallinnuksen
  fr: BIM, maquette numérique du bâtiment, modélisation des données du bâtiment, maquette BIM, IFC
  ga: BIM, samhaltú faisnéise foirgneamh
  hr: BIM, informacijsko modeliranje građevina
  hu: BIM, épületinformációs modellezés
  it: BIM, modellazione informativa delle costruzioni, modello BIM, IFC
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
  da: anlægsarbejde, bygningsingeniør, anlægsteknik, kloakarbejde
  de: Tiefbau, Bauingenieurwesen, Ingenieurbau, Statik, Bauingenieur
  el: πολιτικός μηχανικός, έργα πολιτικού μηχανικού, τεχνικά έργα
  en: civil engineering, structural engineering, public works
  es: ingeniería civil, obra civil, obras públicas, ingeniero de caminos, obras civiles
  et: rajatiste ehitus, taristuehitus, ehitusinsener, rajatiste ehitused, taristuehitused
  fi: maarakennus, infrarakentaminen, rakennustekniikka, maarakennuksen, infrarakentamisen
  fr: génie civil, travaux publics, TP, ouvrages de génie civil
  ga: innealtóireacht shibhialta
  hr: niskogradnja, građevinsko inženjerstvo
  hu: mélyépítés, építőmérnök
  it: ingegneria civile, opere civili, lavori pubblici, genio civile, opere pubbliche, infrastrutture civili
  lt: civilinė inžinerija, inžineriniai statiniai
  lv: inženierbūves, būvinženierija
  mt: inġinerija ċivili
  nl: civiele techniek, grond- weg- en waterbouw, GWW, civiel ingenieur, constructeur, weg- en waterbouw
  pl: inżynieria lądowa, roboty ziemne
  pt: engenharia civil, obras públicas, engenheiro civil, obra pública
  ro: inginerie civilă, lucrări civile, inginer constructor, lucrări publice
  sk: inžinierske stavby, stavebné inžinierstvo, inžinierskych stavieb
  sl: gradbeni inženiring, nizke gradnje, inženirski objekti
  sv: anläggningsarbete, väg och vatten, samhällsbyggnadsteknik, anläggningsentreprenör, väg- och vattenbyggnad, markarbete
  see: construction, bridge, engineering

architect:
  bg: архитект, архитектура, архитектурен, архитектурни
  cs: architekt, architektura, architektonický
  da: arkitekt, arkitektur, arkitektfirma, tegnestue
  de: Architekt, Architektur, Architekturbüro, Architektin, Architekturbüros
  el: αρχιτέκτονας, αρχιτεκτονική
  en: architect, building design, ?architecture, architect's office
  es: arquitecto, arquitectura, arquitectónico, estudio de arquitectura
  et: arhitekt, arhitektuur, arhitektid, arhitektuuribüroo, sisearhitekt, sisearhitekti
  fi: arkkitehti, arkkitehtuuri, arkkitehdit, arkkitehtitoimisto
  fr: architecte, architecture, cabinet d'architecture, architectural
  ga: ailtire, ailtireacht, ailtirí
  hr: arhitekt, arhitektura, arhitektonski
  hu: építész, építészet, építésziroda, építészmérnök, építészeti
  it: architetto, architettura, architetto progettista, architettonico
  lt: architektas, architektūra, interjero dizaineris
  lv: arhitekts, arhitektūra, interjera dizains
  mt: perit, arkitettura, arkitett, interior designer
  nl: architect, architectuur, architectenbureau
  pl: architekt, architektura, architekci, architektoniczny
  pt: arquiteto, arquitetura, gabinete de arquitetura, arquitetónico
  ro: arhitect, arhitectură, birou de arhitectură
  sk: architekt, architektúra, architektonický
  sl: arhitekt, arhitektura, arhitekturni
  sv: arkitekt, arkitektur, arkitektkontor, arkitektbyrå
  see: construction, urban planning

renovation:
  bg: саниране, ремонт на сгради, обновяване на сгради, ремонт на апартамент, ремонт на къща, реновиране
  cs: rekonstrukce budov, renovace, modernizace budov, rekonstrukce, rekonstrukce bytu, opravy domu, rekonstruovat
  da: renovering, istandsættelse, bygningsrenovering, renovere, ombygning
  de: Renovierung, Gebäudesanierung, Modernisierung, Sanierung, renovieren, sanieren, Umbau, Umbauten
  el: ανακαίνιση, ανακαίνιση κτιρίων, ανακαινίσεις, ανακαίνιση σπιτιού
  en: renovation, building refurbishment, retrofit, refurbishment, home improvement
  es: rehabilitación de edificios, reforma de vivienda, renovación de edificios, ?reformas, reforma integral, rehabilitar, rehabilitación de fachadas
  et: renoveerimine, hoone rekonstrueerimine, renoveerima, remont korteris, korteri remont, siseviimistlus, renoveerimise
  fi: peruskorjaus, remontti, korjausrakentaminen, remontoida, putkiremontti, saneeraus, peruskorjauksen
  fr: rénovation, réhabilitation de bâtiments, travaux de rénovation, travaux maison, réhabilitation
  ga: athchóiriú, athchóiriú foirgneamh, athchóirithe
  hr: obnova zgrada, renovacija, adaptacija, obnova, obnova kuće, renoviranje, renoviranje stana
  hu: felújítás, épületfelújítás, korszerűsítés, felújítani, lakásfelújítás, tatarozás
  it: ristrutturazione, riqualificazione edilizia, ristrutturazione casa, restauro
  lt: renovacija, pastatų modernizavimas, remontas bute, buto remontas, apdaila
  lv: renovācija, ēku atjaunošana, dzīvokļa remonts, remontdarbi dzīvoklī, apdare
  mt: rinnovazzjoni, tiġdid tal-bini, tiġdid tad-dar, rinnovar, xogħlijiet fid-dar
  nl: renovatie, verbouwing, woningrenovatie, renoveren, opknappen
  pl: remont budynku, renowacja, termomodernizacja, remont, remont mieszkania, remontować
  pt: reabilitação de edifícios, renovação, remodelação, remodelar, remodelações, renovar a casa, obras em casa
  ro: renovare, reabilitare clădiri, renovări, renovare apartament, amenajări interioare, renovare casă, amenajări
  sk: rekonštrukcia budov, renovácia, obnova budov, rekonštrukcia, rekonštrukcia bytu, oprava domu, rekonštruovať
  sl: prenova stavb, obnova stavb, adaptacija, prenova, obnova hiše, prenova stanovanja, prenoviti
  sv: renovering, ombyggnad, byggnadsrenovering, renovera, bygga om, stambyte
  see: construction, building, energy efficiency

demolition:
  bg: събаряне, разрушаване на сгради, строителни отпадъци
  cs: demolice, bourání, zbourat, bourací práce, suť
  da: nedrivning, bygningsaffald, rive ned, nedrive, nedbrydning
  de: Abriss, Abbruch, Rückbau, Bauschutt, abreißen, Abbrucharbeiten
  el: κατεδάφιση, μπάζα, κατεδαφίσεις, γκρέμισμα
  en: demolition, construction waste, rubble, demolish, tear down
  es: demolición, derribo, escombros, demoler, residuos de obra
  et: lammutamine, ehitusjäätmed, lammutustööd, lammutamise
  fi: purkutyö, rakennusjäte, purkaa, purkaminen, purkulupa, purkamisen, purkuluvan
  fr: démolition, déconstruction, déchets de chantier, gravats, démolir
  ga: scartáil foirgneamh
  hr: rušenje zgrada, građevinski otpad, rušenje, šuta
  hu: épületbontás, bontás, építési törmelék, bontani, lebontás, sitt
  it: demolizione, macerie, demolire, calcinacci
  lt: griovimas, pastatų griovimas, statybinės atliekos
  lv: ēku nojaukšana, būvgruži, demontāža, nojaukšana
  mt: twaqqigħ ta' bini, skart tal-kostruzzjoni, twaqqigħ
  nl: sloop, sloopwerken, bouwafval, puin, afbraak, afbreken
  pl: rozbiórka, wyburzenie, gruz budowlany, gruz, rozbiórek
  pt: demolição, entulho, demolir, demolições, resíduos de construção, RCD
  ro: demolare, deșeuri din construcții, demolări, moloz
  sk: demolácia, búranie, stavebný odpad, zbúrať, búracie práce, suť, demolácií
  sl: rušenje stavb, gradbeni odpadki, rušenje, podiranje, gradbeni material odpad
  sv: rivning, byggavfall, riva, rivningslov, riva hus
  see: construction, waste

construction machinery:
  bg: строителна техника, багер, кран, мотокар, бобкат
  cs: stavební stroj, bagr, jeřáb, vysokozdvižný vozík
  da: entreprenørmaskine, gravemaskine, byggekran, kran, truck, gaffeltruck
  de: Baumaschine, Bagger, Kran, Gabelstapler, Stapler
  el: μηχανήματα έργου, εκσκαφέας, γερανός, μπουλντόζα, χωματουργικά
  en: construction machinery, excavator, crane, forklift, digger, excavators, scaffolding
  es: maquinaria de construcción, excavadora, grúa, carretilla elevadora, hormigonera, andamios
  et: ehitusmasin, ekskavaator, kraana, tõstuk, kopp
  fi: työkone, kaivinkone, nosturi, trukki, kaivuri
  fr: engin de chantier, pelleteuse, grue de chantier, chariot élévateur, grue, tractopelle, nacelle
  ga: innealra tógála, tochaltóir, crann tógála, tochaltóirí, tochaltóra
  hr: građevinski strojevi, bager, dizalica, viličar, kran, valjak
  hu: munkagép, kotrógép, daru, targonca, kotró, markoló, daruk
  it: macchine movimento terra, escavatore, gru, carrello elevatore, betoniera, ruspa, muletto
  lt: statybinė technika, ekskavatorius, kranas, krautuvas, statybinės technikos nuoma
  lv: būvtehnika, ekskavators, celtnis, iekrāvējs
  mt: makkinarju tal-kostruzzjoni, gaffa, krejn, gafef, excavator
  nl: bouwmachine, graafmachine, bouwkraan, heftruck, bouwmachines, graver, hijskraan
  pl: maszyny budowlane, koparka, dźwig, wózek widłowy, żuraw, koparek, widlak
  pt: máquinas de construção, escavadora, grua, empilhador, retroescavadora, betoneira, andaimes, guindaste
  ro: utilaje de construcții, excavator, macara, stivuitor, macarale, buldozer, schelă
  sk: stavebný stroj, bager, žeriav, vysokozdvižný vozík, bagre, ješterka
  sl: gradbena mehanizacija, bager, žerjav, viličar, bagri, dvigalo gradbeno, valjar
  sv: entreprenadmaskin, grävmaskin, byggkran, gaffeltruck, lyftkran, truck, kranar
  see: construction site, machine

craftsman:
  bg: занаятчия, занаяти, водопроводчик, електротехник, майстор, дърводелец, зидар
  cs: řemeslník, řemeslo, instalatér, elektrikář, řemeslníci, truhlář, zedník
  da: håndværker, elektriker, blikkenslager, VVS, murer, tømrer, altmuligmand
  de: Handwerker, Klempner, Elektriker, Handwerksbetrieb, Installateur, Maler, Maurer
  el: τεχνίτης, βιοτεχνία, υδραυλικός, ηλεκτρολόγος, μάστορας, μαραγκός, τεχνικός
  en: craftsman, skilled trades, plumber, electrician, tradesman, handyman, craftsmen
  es: artesano, fontanero, electricista, oficios, artesanía, albañil, cerrajero
  et: käsitööline, käsitöö, torulukksepp, elektrik, torumees, santehnik, töömees
  fi: käsityöläinen, käsityö, putkimies, sähköasentaja, putkiasentaja, maalari, remonttimies
  fr: artisan, artisanat, plombier, électricien, artisanal, plomberie, maçon
  ga: ceardaí, ceardaíocht, pluiméir, leictreoir, ceardaithe, pluiméirí
  hr: obrtnik, obrt, vodoinstalater, električar, majstor, stolar, zidar
  hu: kézműves, iparos, vízvezeték-szerelő, villanyszerelő, mesterember, szobafestő, kőműves
  it: artigiano, artigianato, idraulico, elettricista, muratore, fabbro artigiano, tuttofare
  lt: amatininkas, amatai, santechnikas, elektrikas, meistras, vyras valandai
  lv: amatnieks, amatniecība, santehniķis, elektriķis, meistars, vīrs uz stundu
  mt: artiġjan, artiġjanat, plamer, elettrixin, plumber, electrician, bajjad
  nl: vakman, ambacht, loodgieter, elektricien, klusjesman, schilder, metselaar
  pl: rzemieślnik, rzemiosło, hydraulik, elektryk, rzemieślnicy, fachowiec, majster
  pt: artesão, artesanato, canalizador, eletricista, biscates, encanador
  ro: meșteșugar, meșter, instalator sanitar, electrician, meseriaș, zidar, zugrav
  sk: remeselník, remeslo, inštalatér, elektrikár, remeselníci, stolár, murár, truhlár
  sl: obrtnik, obrt, vodovodar, električar, mizar, zidar, pleskar
  sv: hantverkare, rörmokare, elektriker, murare, VVS, rörläggare
  see: construction, repair, small business

facility management:
  bg: управление на сгради, фасилити мениджмънт
  cs: správa budov, facility management, facility
  da: ejendomsdrift, facility management, bygningsdrift, vicevært, pedel, ejendomsservice
  de: Gebäudemanagement, Facility-Management, Hausmeister, Gebäudeverwaltung, Hauswart, Hausmeisterdienst
  el: διαχείριση εγκαταστάσεων, διαχείριση κτιρίων, facility management, διαχειριστής κτιρίου
  en: facility management, building management, caretaker, building maintenance, janitor
  es: gestión de instalaciones, gestión de edificios, conserje, facility management, servicios generales, conserjería, mantenimiento de edificios
  et: kinnisvarahooldus, hoonehaldus, majahooldus, haldusfirma, kojamees, kojamehe
  fi: kiinteistöhuolto, kiinteistönhoito, kiinteistönhallinta, talonmies, huoltoyhtiö, kiinteistönhoitaja, kiinteistöhuollon
  fr: gestion des bâtiments, gestion technique du bâtiment, facility management, services généraux, gestion d'immeubles, ?concierge
  ga: bainistíocht saoráidí
  hr: upravljanje zgradama, upravljanje objektima
  hu: létesítménygazdálkodás, épületüzemeltetés, gondnok, házmester
  it: facility management, gestione degli edifici, gestione immobili, manutenzione edifici
  lt: pastatų priežiūra, pastatų valdymas, pastato administratorius, pastatų ūkio priežiūra, kiemsargis
  lv: ēku apsaimniekošana, ēku pārvaldība, namu pārvaldnieks, apsaimniekošana, sētnieks
  mt: ġestjoni tal-faċilitajiet
  nl: facilitair beheer, gebouwbeheer, facilitymanagement, gebouwenbeheer, conciërge, huismeester
  pl: zarządzanie budynkami, zarządzanie obiektami, facility management
  pt: gestão de instalações, gestão de edifícios, facility management, manutenção de edifícios, porteiro
  ro: administrarea clădirilor, managementul facilităților, administrator clădire
  sk: správa budov, facility management
  sl: upravljanje stavb, upravljanje objektov, hišnik
  sv: fastighetsförvaltning, fastighetsskötsel, lokalvård, vaktmästare, fastighetsskötare, fastighetsförvaltare
  see: building, cleaning service, maintenance

cleaning service:
  bg: почистване, фирма за почистване, чистачка, чистене, пералня, химическо чистене
  cs: úklid, úklidová firma, uklízečka, uklízet, prádelna, čistírna oděvů, mytí oken
  da: rengøring, rengøringsfirma, gøre rent, rengøringshjælp, rengøringsassistent, vinduespudser
  de: Reinigung, Gebäudereinigung, Reinigungsdienst, Putzfrau, Reinigungskraft, putzen, Reinigungsfirma
  el: υπηρεσίες καθαρισμού, συνεργείο καθαρισμού, καθαρισμός, καθαρίστρια, καθαρισμός γραφείων
  en: cleaning service, office cleaning, cleaner, ?cleaning, house cleaning, cleaning company
  es: servicio de limpieza, limpieza de edificios, ?limpieza, limpiadora, empleada de hogar, empresa de limpieza, limpiar
  et: puhastusteenus, koristusteenus, koristus, koristaja, puhastus, koristamine, aknapesu
  fi: siivouspalvelu, siivous, siivooja, siivota, kotisiivous, ikkunanpesu, siivouksen
  fr: service de nettoyage, nettoyage de locaux, entreprise de nettoyage, nettoyage, femme de ménage, ménage à domicile, agent d'entretien
  ga: seirbhís ghlantacháin, glantóir, glantóirí, glanadh, glantachán oifige, glantóra
  hr: usluge čišćenja, čišćenje prostora, čistačica, čistiti, praonica, kemijska čistionica, čišćenje
  hu: takarítás, takarító cég, takarítani, takarítónő, takarítók, ablaktisztítás
  it: servizio di pulizia, impresa di pulizie, pulizie, donna delle pulizie, colf
  lt: valymo paslaugos, patalpų valymas, valymas, valytoja, namų tvarkymas
  lv: uzkopšanas pakalpojumi, telpu uzkopšana, uzkopšana, apkopēja, tīrīšana, logu mazgāšana
  mt: servizz tat-tindif, tindif, cleaner
  nl: schoonmaak, schoonmaakbedrijf, schoonmaker, poetshulp, poetsen, glazenwasser, schoonmaakbedrijven
  pl: sprzątanie, usługi sprzątania, firma sprzątająca, sprzątaczka, sprzątać, pranie, pralnia
  pt: serviço de limpeza, limpeza de edifícios, ?limpeza, empregada de limpeza, empresa de limpezas, diarista
  ro: servicii de curățenie, firmă de curățenie, ?curățenie, menajeră, femeie de serviciu, curățenie la domiciliu
  sk: upratovanie, upratovacie služby, upratovačka, upratovať, práčovňa, čistiareň odevov, umývanie okien
  sl: čiščenje prostorov, čistilni servis, čistilka, čistiti, pralnica, čiščenje, kemična čistilnica
  sv: städning, städfirma, städhjälp, hemstädning, fönsterputs, städa, städare
  see: facility management

lift:
  bg: асансьор, ескалатор, стълби
  cs: výtah, eskalátor, schody, zdviž
  da: elevator, rulletrappe, trappelift
  de: Aufzug, Fahrstuhl, Rolltreppe, Lift, Treppenlift
  el: ανελκυστήρας, ασανσέρ, κυλιόμενες σκάλες, συντήρηση ανελκυστήρα
  en: elevator, escalator, ?lift, elevators, stairlift
  es: ascensor, escalera mecánica, elevador, montacargas
  et: lift, eskalaator, liftid, liftihooldus
  fi: hissi, liukuportaat, rullaportaat, porrashissi
  fr: ascenseur, escalier mécanique, escalator, monte-charge, ascensoriste
  ga: ardaitheoir, staighre beo, ardaitheoirí, ardaitheora
  hr: dizalo, pokretne stepenice, lift, stepenice
  hu: felvonó, lift, mozgólépcső, liftek
  it: ascensore, scala mobile, montacarichi
  lt: liftas, eskalatorius, keltuvas
  lv: lifts, eskalators, pacēlājs
  mt: lift, eskalejter, lifts
  nl: lift, roltrap, roltrappen, traplift
  pl: winda, schody ruchome, schody, dźwig osobowy
  pt: elevador, escada rolante, ascensor, monta-cargas
  ro: lift, ascensor, scară rulantă, lifturi, ascensoare
  sk: výťah, eskalátor, schody
  sl: dvigalo, tekoče stopnice, lift, stopnice
  sv: hiss, rulltrappa, trapphiss
  see: accessibility, building

industrial estate:
  bg: индустриална зона, бизнес парк, промишлена зона
  cs: průmyslová zóna, průmyslový areál, brownfield
  da: erhvervsområde, industriområde, erhvervspark, industrikvarter
  de: Gewerbegebiet, Industriegebiet, Gewerbepark, Gewerbefläche, freie Gewerbeflächen
  el: βιομηχανική περιοχή, επιχειρηματικό πάρκο, ΒΙΠΕ, βιοτεχνικό πάρκο
  en: industrial estate, business park, industrial zone, brownfield, industrial park, industrial unit
  es: polígono industrial, parque empresarial, zona industrial, nave industrial, parque industrial, polígono
  et: tööstuspark, tööstusala, ettevõtluspark, tööstuspargid, ettevõtluspargi
  fi: teollisuusalue, yritysalue, yritystontti, teollisuustontti, yrityspuisto
  fr: zone industrielle, zone d'activités, parc d'activités, friche industrielle, ZAC, ZI, pépinière d'entreprises
  ga: eastát tionsclaíoch, páirc ghnó
  hr: industrijska zona, poslovna zona, poduzetnička zona
  hu: ipari park, ipari terület, ipari övezet, ipari parkok, ipari telephely, telephely
  it: zona industriale, area industriale, parco industriale, capannone, distretto industriale, zone artigianali, aree produttive, insediamenti produttivi
  lt: pramonės zona, pramonės parkas, verslo parkas, LEZ, laisvoji ekonominė zona
  lv: industriālais parks, rūpniecības zona, industriālā zona
  mt: żona industrijali, qasam industrijali
  nl: bedrijventerrein, industrieterrein, bedrijvenpark, industriezone, bedrijfsruimte, bedrijvenzone, KMO-zone, werklocaties
  pl: strefa przemysłowa, park przemysłowy, teren inwestycyjny, strefa ekonomiczna, SSE
  pt: zona industrial, parque industrial, parque empresarial, parques industriais, zonas industriais, pavilhão industrial, loteamento industrial
  ro: zonă industrială, parc industrial, parcuri industriale, hală industrială
  sk: priemyselná zóna, priemyselný park
  sl: industrijska cona, poslovna cona, obrtna cona
  sv: industriområde, företagspark, verksamhetsområde, industrimark, industriområden, företagsområde
  see: factory, company, land use

packaging:
  bg: опаковка, опаковки, етикет, кутия, кашон, палет
  cs: obal, balení výrobků, etiketa, paleta, krabice, krabička, krabiček
  da: emballage, etiket, palle, emballere, etiketter, papkasser, pakke ind
  de: Verpackung, Etikett, Palette
  el: συσκευασία, ετικέτα προϊόντος, παλέτα, συσκευασίες, κουτιά, ετικέτες
  en: packaging, product label, pallet, ?boxes, ?packing, cardboard boxes
  es: embalaje, envase, etiqueta de producto, palé, packaging, cajas de cartón, empaquetado
  et: pakend, pakendamine, kaubaalus, pakendid, karp, karbid, kilekott
  fi: pakkaus, pakkausmateriaali, kuormalava, pakata, pakkaukset, laatikko, etiketti
  fr: emballage, conditionnement, étiquette produit, palette, emballer, packaging, ?étiquettes
  ga: pacáistíocht, lipéad táirge, boscaí, bosca cairtchláir, lipéid, pacáistíochta
  hr: ambalaža, pakiranje, paleta, kutija
  hu: csomagolás, csomagolóanyag, termékcímke, raklap, csomagolni, doboz, címke
  it: imballaggio, confezione, etichetta prodotto, pallet, packaging, ?scatole, ?etichette
  lt: pakuotė, padėklas, prekės etiketė, pakavimas, dėžės, etiketės
  lv: iepakojums, palete, iepakošana, kastes, etiķetes, palešu
  mt: imballaġġ, tikketta tal-prodott, kaxxi, tikketti, packaging
  nl: verpakking, productetiket, pallet, dozen, etiket
  pl: opakowanie, opakowania, etykieta, paleta, pudełko, karton do wysyłki, pudełek
  pt: embalagem, rótulo de produto, palete, embalar, caixas de cartão, rótulos
  ro: ambalaj, ambalaje, etichetă produs, palet, ambalare, cutii de carton, etichete
  sk: obal, balenie výrobkov, etiketa, paleta, krabica, krabička, obalový
  sl: embalaža, pakiranje, nalepka izdelka, paleta, škatla, karton za pošiljanje, škatel
  sv: förpackning, emballage, lastpall, packa, etikett
  see: product, recycling, barcode

printing:
  bg: печатница, печатни услуги, полиграфия, отпечатване, печат на листовки, печатар
  cs: polygrafie, tiskařské služby, tisk letáků, tiskař, tisk knih, tiskařských služeb
  da: trykkeri, trykning, trykke, visitkort, tryksager
  de: Druckerei, Drucksachen, Druckindustrie, gedruckt, Visitenkarten, Copyshop
  el: τυπογραφείο, ?εκτυπώσεις, τυπογράφος, φωτοτυπίες
  en: printing, print shop, print house, flyers printing
  es: imprenta, impresión, serigrafía, artes gráficas
  et: trükikoda, trükkimine, trükk, trükitööd, trükiteenus, trükikojad, koopiad
  fi: painotalo, painopalvelu, painaa, käyntikortit, painotuotteet
  fr: imprimerie, impression, imprimeur, sérigraphie
  ga: priontáil, clódóir, fótachóip, priontála, clódóirí, clódóra
  hr: tiskara, tiskanje, tiskati, tisak letaka
  hu: nyomda, nyomtatás, névjegykártya, szórólapnyomtatás
  it: tipografia, stampa tipografica, ?stampa, stampatore, serigrafia
  lt: spaustuvė, spausdinimas, spauda popieriuje, kopijavimas
  lv: tipogrāfija, druka, kopēšana, izdruka
  mt: stamperija, stampar, stampa ta' dokumenti, printing press
  nl: drukkerij, drukwerk, drukker, visitekaartjes, drukken
  pl: drukarnia, poligrafia, wydruk, drukować, druk ulotek
  pt: tipografia, impressão, serigrafia, gráfica, gráficas
  ro: tipografie, tipar, serigrafie, imprimare
  sk: polygrafia, tlačiarenské služby, tlač letákov, tlačiar, tlač kníh, polygrafií, tlačiarenských služieb
  sl: tiskarna, tiskanje, tiskati, tisk letakov
  sv: tryckeri, tryckning, trycka, visitkort
  see: paper, 3D printing

barcode:
  bg: баркод, QR код, радиочестотна идентификация, QR, EAN
  cs: čárový kód, QR kód, RFID, čárové kódy, QR, EAN, čtečka kódů
  da: stregkode, QR-kode, RFID, EAN
  de: Barcode, Strichcode, QR-Code, RFID
  el: γραμμωτός κώδικας, barcode, κωδικός QR, QR code, QR, barcode scanner, γραμμοκώδικας
  en: barcode, QR code, RFID, GTIN, bar code
  es: código de barras, código QR, RFID, QR
  et: ribakood, triipkood, QR-kood, QR, triipkoodi lugeja, vöötkood, ribakoodi
  fi: viivakoodi, QR-koodi, RFID, EAN-koodi
  fr: code-barres, code QR, RFID, QR-code
  ga: barrachód, cód QR, cóid QR
  hr: barkod, crtični kod, QR kod, QR, EAN
  hu: vonalkód, QR-kód, RFID, vonalkódok, EAN-kód
  it: codice a barre, codice QR, RFID, QR code, barcode
  lt: brūkšninis kodas, QR kodas, barkodas, QR, brūkšninių kodų skaitytuvas
  lv: svītrkods, QR kods, svītru kods, QR
  mt: barcode, kodiċi QR, QR
  nl: streepjescode, barcode, QR-code, RFID, barcodes, QR-codes, barcodescanner
  pl: kod kreskowy, kod QR, RFID, QR, skaner kodów, EAN
  pt: código de barras, código QR, RFID, QR code, QR
  ro: cod de bare, cod QR, RFID, coduri de bare, QR, coduri QR
  sk: čiarový kód, QR kód, RFID, QR, EAN, čítačka kódov
  sl: črtna koda, koda QR, RFID, QR koda, QR, EAN
  sv: streckkod, QR-kod, RFID, barcode
  see: product, traceability, inventory

product safety:
  bg: безопасност на продуктите, изтегляне на продукт, опасни продукти
  cs: bezpečnost výrobků, stažení výrobku, nebezpečný výrobek
  da: produktsikkerhed, tilbagekaldelse, farlige produkter, tilbagekaldte produkter
  de: Produktsicherheit, Produktrückruf, Rückruf, Marktüberwachung, Produktwarnung
  el: ασφάλεια προϊόντων, ανάκληση προϊόντος
  en: product safety, product recall, market surveillance, dangerous products, unsafe product
  es: seguridad de los productos, retirada de producto, vigilancia del mercado, producto peligroso, productos defectuosos, alerta de producto
  et: tooteohutus, toote tagasikutsumine, turujärelevalve, toodete tagasikutsumine, toote tagasikutsumise
  fi: tuoteturvallisuus, takaisinveto, markkinavalvonta, vaaralliset tuotteet, takaisinvedot, Tukes, tuoteturvallisuuden
  fr: sécurité des produits, rappel de produit, rappel conso
  ga: sábháilteacht táirgí, aisghairm táirge
  hr: sigurnost proizvoda, opoziv proizvoda
  hu: termékbiztonság, termékvisszahívás, piacfelügyelet, visszahívott termék, piacfelügyeleti
  it: sicurezza dei prodotti, richiamo prodotto, sorveglianza del mercato, prodotti difettosi, prodotto pericoloso
  lt: gaminių sauga, produktų sauga, prekių atšaukimas
  lv: produktu drošums, preču drošums, preces atsaukšana
  mt: sikurezza tal-prodotti, sejħa lura ta' prodott
  nl: productveiligheid, terugroepactie, markttoezicht, terugroepen, veiligheidswaarschuwing product
  pl: bezpieczeństwo produktów, wycofanie produktu, nadzór rynku, niebezpieczny produkt
  pt: segurança dos produtos, recolha de produtos, fiscalização do mercado, produtos defeituosos, recall
  ro: siguranța produselor, rechemarea produselor, supravegherea pieței, produse periculoase, produs periculos, retragere produs
  sk: bezpečnosť výrobkov, stiahnutie výrobku, nebezpečné výrobky
  sl: varnost proizvodov, odpoklic izdelka, nadzor trga
  sv: produktsäkerhet, återkallelse, marknadskontroll, återkalla produkt, farliga produkter
  see: product, consumer protection

trade:
  bg: търговия, търговски, търгувам, търговец, търговци
  cs: obchodování, ?obchod, obchodovat, obchodní
  da: handel, handle, handelsvirksomhed
  de: Handel, Handelsunternehmen, handeln, Händler
  el: εμπόριο, εμπορικός, έμπορος
  en: trade, commerce, merchant, trader, commercial
  es: comercio, comercial
  et: kaubandus, kaubavahetus, kaubandusettevõte, kauplemine, kaubanduslik, kauplemise
  fi: kauppa, kaupankäynti, kauppias, käydä kauppaa, kaupan, kaupankäynnin
  fr: commerce, négoce, commercial, échanges commerciaux
  ga: trádáil, tráchtáil, trádálaí, tráchtálaí, trádála, tráchtála
  hr: trgovina, trgovinski, trgovati, trgovac, trgovca
  hu: kereskedelem, kereskedő, kereskedni, kereskedelmi
  it: commercio, commerciale, commercianti, commerciante, commerciali
  lt: prekyba, prekybinis, prekybininkas
  lv: tirdzniecība, tirgotājs, tirgoties, komercija
  mt: kummerċ, kummerċjant, kummerċjali
  nl: handel, handelaar, handelsbedrijf, handelsbedrijven
  pl: handel, handlowy, handlować
  pt: comércio, comercial, comerciante, ?negócio
  ro: comerț, comerciant, comerciale
  sk: obchodovanie, ?obchod, obchodovať, obchodný
  sl: trgovanje, ?trgovina, trgovinski, trgovati
  sv: handel, handla, handelsföretag, näringshandel
  see: foreign trade, retail, wholesale

foreign trade:
  bg: външна търговия, внос, износ, вносител, износител, експорт, импорт
  cs: zahraniční obchod, dovoz, vývoz, export, import, exportovat, vyvážet
  da: udenrigshandel, import, eksport
  de: Außenhandel, Import, Export, Ausfuhr, importieren, exportieren, Einfuhr, Warenverkehr
  el: εξωτερικό εμπόριο, εισαγωγές, εξαγωγές, εισαγωγή και εξαγωγή, εξαγωγικός, εισαγωγέας
  en: foreign trade, import, export, international trade
  es: comercio exterior, importación, exportación, exportar, importar, ICEX
  et: väliskaubandus, import, eksport, importija, eksportima, sissevedu, väljavedu
  fi: ulkomaankauppa, tuonti, vienti, viedä ulkomaille, tuoda maahan, maahantuonti, maahantuoja
  fr: commerce extérieur, importation, exportation, import-export
  ga: trádáil eachtrach, allmhairiú, onnmhairiú, easpórtáil, onnmhairí, allmhairí, allmhairithe
  hr: vanjska trgovina, uvoz, izvoz, izvoznik, uvoznik, izvoziti, uvoziti
  hu: külkereskedelem, import, export, exportálni, importálni, behozatal, kivitel
  it: commercio estero, importazione, esportazione, export, internazionalizzazione, interscambio commerciale
  lt: užsienio prekyba, importas, eksportas
  lv: ārējā tirdzniecība, imports, eksports, importēt, eksportēt, importētājs, eksportētājs
  mt: kummerċ barrani, importazzjoni, esportazzjoni, importatur, esportatur, importa, esporta
  nl: buitenlandse handel, import, export, ?uitvoer, exporteren, importeren, ?invoer
  pl: handel zagraniczny, import, eksport, eksportować, importer, eksporter, importować
  pt: comércio externo, importação, exportação, exportar, importar, exportações, importações
  ro: comerț exterior, import, export, exporturi, importuri
  sk: zahraničný obchod, dovoz, vývoz, import, export, exportovať, vyvážať
  sl: zunanja trgovina, uvoz, izvoz, uvoznik, izvoznik, izvoziti, uvoziti
  sv: utrikeshandel, import, export, exportera, importera, utlandshandel
  see: trade, customs

customs:
  bg: митница, митническа декларация, мито, митнически, митничар
  cs: clo, celní správa, celní prohlášení, celní, cla, proclení, celník
  da: told, toldangivelse, toldtarif, fortolde, toldvæsen, toldbehandling, toldafgift
  de: Zoll, Zollanmeldung, Zolltarif, verzollen, Zollamt, Zollgebühren
  el: τελωνείο, τελωνειακή διασάφηση, δασμός, εκτελωνισμός
  en: customs, customs declaration, tariff code, customs duty, ?tariffs, customs clearance, import duty
  es: aduana, aduanas, declaración aduanera, arancel, aduanero, despacho de aduanas, DUA
  et: toll, tollideklaratsioon, tollimaks, tollideklareerimine, tollimaksud, tolliagent, tollideklareerimise
  fi: tulli, tulli-ilmoitus, tullitariffi, tullaus, tullimaksu, tullausarvo, tulli-ilmoituksen
  fr: douane, déclaration en douane, droits de douane, tarif douanier, dédouanement, douanier
  ga: custam, dearbhú custaim
  hr: carina, carinska deklaracija, carinski, carinjenje
  hu: vám, vámnyilatkozat, vámtarifa, elvámolás, vámkezelés, vámhivatal, vámnyilatkozatok
  it: dogana, dichiarazione doganale, dazio, doganale, sdoganamento
  lt: muitinė, muitinės deklaracija, muitas
  lv: muita, muitas deklarācija, muitas nodoklis, muitošana
  mt: dwana, dikjarazzjoni doganali, dazju doganali, customs, dazji
  nl: douane, douaneaangifte, invoerrechten, inklaren, douanekantoor, douanerechten
  pl: cło, odprawa celna, zgłoszenie celne, taryfa celna, celny, cła, urząd celny
  pt: alfândega, declaração aduaneira, direitos aduaneiros, aduaneiro, aduana, desalfandegar, despachante
  ro: vamă, declarație vamală, vamal, vămuire, vameș
  sk: clo, colné vyhlásenie, colná správa, colný, preclenie, colník
  sl: carina, carinska deklaracija, carinski, carinjenje
  sv: tull, tulldeklaration, tulltaxa, förtulla, tullverket, tullavgift
  see: foreign trade, tax, border control

wholesale:
  bg: търговия на едро, склад на едро, дистрибутор, едро, търговец на едро, борса за стоки
  cs: velkoobchod, distributor, velkoobchodní, velkosklad
  da: engroshandel, grossist, engros
  de: Großhandel, Großhändler, en gros
  el: χονδρικό εμπόριο, χονδρική πώληση, χονδρική, χοντρική, χονδρέμπορος
  en: wholesale, wholesaler, distributor, cash and carry
  es: comercio mayorista, mayorista, venta al por mayor, mayoristas
  et: hulgimüük, hulgikaubandus, hulgifirma, hulgiladu, hulgimüügi, hulgilao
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
  sk: veľkoobchod, distribútor, veľkosklad, veľkoobchodný
  sl: veleprodaja, trgovina na debelo, grosist, veletrgovina
  sv: partihandel, grossist, grosshandel
  see: trade, retail

retail:
  bg: търговия на дребно, дребно, търговска верига
  cs: maloobchod, maloobchodní prodej, maloobchodní
  da: detailhandel, detail, detailkæde, butikskæde
  de: Einzelhandel, Einzelhändler, Einzelhandelsgeschäft, Verkaufsfläche, Innenstadthandel, Einzelhandelsumsatz
  el: λιανικό εμπόριο, λιανική πώληση, λιανική, λιανεμπόριο
  en: retail, retailer, retail trade, high street retail
  es: comercio minorista, venta al por menor, minorista, retail, venta al detalle
  et: jaekaubandus, jaemüük, jaemüüja, jaemüügi
  fi: vähittäiskauppa, kauppaketju
  fr: commerce de détail, vente au détail, détaillant, magasin de détail
  ga: miondíol, miondíoltóir, miondíoltóirí, miondíoltóra
  hr: maloprodaja, trgovina na malo, maloprodajni, trgovački lanac
  hu: kiskereskedelem, kisker, kiskereskedő, bolthálózat, üzletlánc, kiskereskedelmi, bolthálózatok
  it: commercio al dettaglio, vendita al dettaglio, negozio al dettaglio, retail, dettagliante
  lt: mažmeninė prekyba, mažmena, mažmenininkas
  lv: mazumtirdzniecība, mazumtirgotājs
  mt: bejgħ bl-imnut, imnut
  nl: detailhandel, kleinhandel, winkelier, winkelketen, retail
  pl: handel detaliczny, sprzedaż detaliczna, detaliczny, sieć sklepów
  pt: comércio a retalho, retalho, varejo, venda a retalho
  ro: comerț cu amănuntul, retail, en-detail, vânzare cu amănuntul
  sk: maloobchod, maloobchodný predaj, maloobchodný
  sl: maloprodaja, trgovina na drobno, maloprodajni, trgovec, trgovca
  sv: detaljhandel, återförsäljare, butikskedja, detaljhandeln, handelskedja
  see: shop, trade, online shop

shop:
  bg: магазин, търговски обект, дюкян
  cs: prodejna, ?obchod, krám, prodejen
  da: butik, forretning, shop
  de: Geschäft, ?Laden, Ladengeschäft, Shop, einkaufen gehen, Läden, Ladengeschäfte
  el: κατάστημα, μαγαζί, ψώνια
  en: shop, store, local shops, corner shop, small shops
  es: tienda, comercio local, comercio de proximidad, pequeño comercio, comercios, establecimientos comerciales
  et: kauplus, pood, poed, kauplused, poodi, ostlemine, ostlemise
  fi: myymälä, liike, kivijalkamyymälä, kaupat, putiikki, ?liikkeet, puoti
  fr: magasin, boutique, commerce de proximité, petits commerces
  ga: siopa, siopaí, siopadóireacht
  hr: prodavaonica, dućan
  hu: bolt, üzlet, boltok, üzletek, áruház, shop
  it: negozio, bottega, esercizio commerciale, ?shop, negozi, esercizi commerciali, attività commerciali, punti vendita, esercizi di vicinato
  lt: parduotuvė, apsipirkimas
  lv: veikals, bode, iepirkšanās, božu
  mt: ħanut, ħwienet, shop, tax-xiri, shopping
  nl: winkel, winkels, shop, winkelzaak, handelszaak, handelszaken, verkooppunten
  pl: sklep, punkt handlowy, placówki handlowe
  pt: loja, estabelecimento comercial, comércio local, lojista, pequeno comércio, comércio tradicional
  ro: magazin, punct comercial, prăvălie, magazin de cartier, butic, shop
  sk: predajňa, ?obchod, obchodík
  sl: prodajalna, ?trgovina
  sv: butik, affär, affärer, shoppa, shop
  see: retail, supermarket, shopping centre, opening hours

supermarket:
  bg: супермаркет, хранителен магазин, Кауфланд, Лидл, Билла
  cs: supermarket, hypermarket, obchod s potravinami, Kaufland, Lidl, Albert, potraviny obchod
  da: supermarked, dagligvarebutik, Netto, købmand, købmænd
  de: Supermarkt, Lebensmittelgeschäft, Discounter, Aldi, Rewe, Supermärkte
  el: σουπερμάρκετ, παντοπωλείο, σούπερ μάρκετ, μίνι μάρκετ
  en: supermarket, grocery store, grocer, hypermarket
  es: supermercado, tienda de alimentación, ?súper, hipermercado, ultramarinos, Mercadona
  et: supermarket, toidupood, toidupoed, Selver, Maxima, Rimi, supermarketi
  fi: supermarket, ruokakauppa, päivittäistavarakauppa, lähikauppa, marketti, Prisma, K-kauppa
  fr: supermarché, épicerie, grande surface, hypermarché, ?courses
  ga: ollmhargadh, siopa grósaera, ollmhargaí, siopaí grósaera
  hr: supermarket, trgovina hranom, Konzum, Lidl, Kaufland, trgovina živežnim
  hu: szupermarket, élelmiszerbolt, élelmiszerboltok, hipermarket, Tesco, Lidl, szupermarketek
  it: supermercato, negozio di alimentari, ipermercato, spesa online, ?alimentari
  lt: maisto prekių parduotuvė, prekybos tinklas, Maxima, Lidl, supermarketas
  lv: lielveikals, pārtikas veikals, Rimi, Maxima
  mt: supermarket, ħanut tal-merċa, supermarkets, grocer, Lidl
  nl: supermarkt, kruidenier, Albert Heijn, buurtwinkel, ?boodschappen
  pl: supermarket, sklep spożywczy, ?market, Biedronka, Lidl, hipermarket
  pt: supermercado, mercearia, hipermercado, Pingo Doce
  ro: supermarket, băcănie, magazin alimentar, supermarketuri, hipermarket, Kaufland, Lidl
  sk: supermarket, potraviny, Kaufland, Lidl, Tesco
  sl: supermarket, živilska trgovina, Mercator, Spar, Lidl, trgovina z živili
  sv: matbutik, livsmedelsbutik, stormarknad, mataffär, ICA, Coop
  see: shop, food

shopping centre:
  bg: търговски център, мол, търговски центрове
  cs: nákupní centrum, obchodní centrum, obchoďák, obchodní dům
  da: indkøbscenter, storcenter, butikscenter, indkøbscentre, gågade, shoppingcenter, storcentre
  de: Einkaufszentrum, Shoppingcenter, Einkaufsstraße, Einkaufszentren, Einkaufscenter, shoppen
  el: εμπορικό κέντρο, mall
  en: shopping centre, mall, shopping street, shopping center, shopping mall, high street, shopping
  es: centro comercial, calle comercial, ir de compras, galería comercial
  et: kaubanduskeskus, ostukeskus, kaubanduskeskused, kaubamaja
  fi: kauppakeskus, ostoskeskus, ostari, kauppakeskukset, ostosparatiisi, ostoskeskuksen
  fr: centre commercial, galerie marchande, rue commerçante, shopping, centre-ville commerçant
  ga: ionad siopadóireachta, ionaid siopadóireachta
  hr: trgovački centar, šoping centar, šoping, trgovački centri, shopping centar
  hu: bevásárlóközpont, pláza, bevásárlóközpontok, üzletház, shopping, üzletközpont
  it: centro commerciale, via dello shopping, outlet, shopping
  lt: prekybos centras, Akropolis
  lv: tirdzniecības centrs, iepirkšanās centrs
  mt: ċentru tax-xiri, ċentru kummerċjali, shopping centre, mall
  nl: winkelcentrum, winkelstraat, winkelcentra, shoppingcenter
  pl: centrum handlowe, galeria handlowa, centra handlowe
  pt: centro comercial, rua comercial, shopping, centros comerciais, ir às compras
  ro: centru comercial, mall, mall-uri, centre comerciale, cumpărături mall, shopping
  sk: nákupné centrum, obchodné centrum, obchoďák, nákupné centrá, obchodný dom
  sl: nakupovalno središče, trgovsko središče, nakupovalni center, trgovski center, BTC
  sv: köpcentrum, galleria, handelsområde, shoppingcenter, shopping, shoppingcentrum
  see: shop, retail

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
  bg: продажби, търговски отдел, търговски представител, продавач, оборот
  cs: prodej, odbyt, tržby, obchodník, obchodní zástupce, obrat, obchodníci
  da: salg, salgstal, omsætning, salgsafdeling, afsætning, sælger
  de: Verkauf, Vertrieb, Umsatz, ?Absatz, Verkaufszahlen
  el: πωλήσεις, τζίρος, πώληση προϊόντων, πωλητής, κύκλος εργασιών
  en: sales, sales figures, turnover, salesperson, sales rep
  es: ventas, cifra de ventas, vendedor, fuerza de ventas, agente comercial
  et: müük, müügitulu, müügimees, käive, müüja, müügimehe
  fi: myynti, liikevaihto, myyntiluvut, myyjä, myynnin, liikevaihdon
  fr: ventes, chiffre d'affaires, force de vente, vendeur, ?CA
  ga: díolacháin, láimhdeachas, díoltóir, díoltóirí, láimhdeachais, díoltóra
  hr: prodaja, prodajni, prodavač, komercijalist, promet tvrtke
  hu: értékesítés, eladás, árbevétel, értékesíteni, értékesítő
  it: vendite, fatturato, venditore, agente di commercio, forza vendita, ?rappresentante
  lt: pardavimai, apyvarta, pardavėjas
  lv: pārdošana, apgrozījums, realizācija, pārdevējs
  mt: bejgħ, fatturat, bejjiegħ, salesman
  nl: verkoop, omzet, afzet, verkoper, verkoopcijfers, sales
  pl: sprzedaż, obroty, handlowiec, przedstawiciel handlowy, handlowcy
  pt: vendas, volume de negócios, vendedor, força de vendas, faturamento
  ro: vânzări, cifră de afaceri, vânzător, agent de vânzări
  sk: predaj, odbyt, tržby, obchodník, obchodný zástupca, obrat, obchodníci
  sl: prodaja, prihodki od prodaje, prodajni, prodajalec, komercialist, promet podjetja, prodajalca
  sv: försäljning, omsättning, försäljningssiffror, säljstatistik, sälj, säljare
  see: retail, marketing, customer

marketing:
  bg: маркетинг, реклама, рекламен, рекламирам, промоциране, рекламни
  cs: marketing, reklama, reklamní, propagace, inzerce, reklam
  da: markedsføring, reklame, annoncering, annonce, reklamebureau
  de: Marketing, Werbung, ?Anzeige, Reklame, ?werben, Werbeagentur
  el: μάρκετινγκ, διαφήμιση, διαφημίσεις, διαφημιστικός, marketing, διαφημιστική εταιρεία
  en: marketing, advertising, advertising agency, ?ads
  es: marketing, publicidad, mercadotecnia, ?anuncio, publicitario, campaña publicitaria
  et: turundus, reklaam, reklaamibüroo, reklaamima, turundamine, marketing, turundamise
  fi: markkinointi, mainonta, mainos, mainostoimisto, mainostaa, mainokset, markkinoinnin
  fr: marketing, publicité, publicitaire, ?pub, campagne publicitaire
  ga: margaíocht, fógraíocht, fógra tráchtála, margaíochta, fógraíochta
  hr: marketing, oglašavanje, reklama, reklame, oglas, promocija
  hu: marketing, reklám, hirdetés, reklámok, hirdetni, reklámügynökség
  it: marketing, pubblicità, pubblicitario, ?spot, campagna pubblicitaria
  lt: rinkodara, reklama, marketingas
  lv: mārketings, reklāma, reklamēt
  mt: marketing, reklamar, kummerċjalizzazzjoni, reklam
  nl: marketing, reclame, adverteren, advertentie, reclamebureau, advertenties
  pl: marketing, reklama, reklamować, kampania reklamowa
  pt: marketing, publicidade, publicitário, anúncio, campanha publicitária
  ro: marketing, publicitate, reclamă, publicitar, ?promovare, campanie publicitară
  sk: marketing, reklama, reklamný, propagácia, inzercia, propagácií, inzercií
  sl: trženje, marketing, oglaševanje, reklama, oglas, reklamni
  sv: marknadsföring, reklam, annonsering, annons, annonser, reklambyrå, annonsera
  see: sales, market research, customer analysis

market research:
  bg: пазарно проучване, пазарен анализ
  cs: průzkum trhu, analýza trhu, průzkumy trhu
  da: markedsundersøgelse, markedsanalyse
  de: Marktforschung, Marktanalyse, Marktdaten
  el: έρευνα αγοράς, ανάλυση αγοράς
  en: market research, market analysis, market data, market study, consumer research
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

company:
  bg: фирма, предприятие, дружество, компания, предприятия, ЕООД, фирмен
  cs: firma, podnik, obchodní společnost, ?společnost, firem, s.r.o, firemní
  da: virksomhed, firma, selskab, ApS, aktieselskab
  de: Unternehmen, Firma, ?Betrieb, ?Gesellschaft, Firmen, GmbH, Gewerbebetriebe, ?Gewerbe
  el: επιχείρηση, εταιρεία, φίρμα, ?εταιρία
  en: company, enterprise, firm, business, corporate
  es: empresa, sociedad mercantil, compañía, ?negocio, sociedad limitada
  et: ettevõte, firma, äriühing, ettevõtted, OÜ, ettevõtja, äri
  fi: yritys, yhtiö, firma, osakeyhtiö, oy, yritykset
  fr: entreprise, société commerciale, ?société, ?firme
  ga: cuideachta, fiontar, gnólacht, cuideachtaí, comhlacht, comhlachtaí, gnó
  hr: tvrtka, poduzeće, trgovačko društvo, firma, d.o.o
  hu: vállalat, cég, vállalkozás, vállalatok, kft, ?társaság
  it: impresa, azienda, ditta, ?società, aziendale
  lt: įmonė, bendrovė, firma, kompanija, UAB
  lv: uzņēmums, firma, kompānija, bizness, SIA, uzņēmējs
  mt: kumpanija, intrapriża, negozju, ditta
  nl: bedrijf, onderneming, firma, bedrijven, bv, vennootschap
  pl: firma, przedsiębiorstwo, spółka, spółek, podmioty gospodarcze
  pt: empresa, sociedade comercial, ?sociedade, firma
  ro: întreprindere, firmă, companie, societate comercială, întreprinderi, SRL
  sk: firma, podnik, obchodná spoločnosť, ?spoločnosť, s.r.o, firemný
  sl: podjetje, gospodarska družba, firma, podjetij, d.o.o
  sv: företag, bolag, firma, aktiebolag, AB
  see: company register, small business, startup

startup:
  bg: стартъп, стартираща фирма, бизнес инкубатор, инкубатор, startup
  cs: startup, začínající firma, podnikatelský inkubátor, inkubátor, nová firma
  da: startup, iværksætter, nystartet virksomhed, starte virksomhed, start-up, starte firma, iværksætteri
  de: Start-up, Existenzgründung, ?Gründer, Gründerzentrum, Startup, Firma gründen, ?Gründung
  el: νεοφυής επιχείρηση, νεοφυής εταιρεία, θερμοκοιτίδα επιχειρήσεων, startup, startups, θερμοκοιτίδα
  en: startup, start-up, entrepreneurship, business incubator, start a business, start-ups, entrepreneur
  es: startup, empresa emergente, emprendimiento, emprendedor, start-up, startups, montar una empresa
  et: iduettevõte, idufirma, ettevõtlusinkubaator, startup, inkubaator, start-up
  fi: startup, kasvuyritys, startup-yritys, yrityshautomo, perustaa yritys, yrittäjä, yrittäjyys
  fr: startup, jeune pousse, création d'entreprise, incubateur, start-up, créer son entreprise
  ga: gnólacht nuathionscanta, fiontraíocht, gnó nua, fiontraí, fiontraithe, oifig fiontair áitiúil, fiontraíochta
  hr: startup, novoosnovano poduzeće, poduzetnički inkubator, start-up, inkubator
  hu: startup, induló vállalkozás, inkubátorház, céget alapítani, cégalapítás, vállalkozást indítani, vállalkozó
  it: startup, impresa innovativa, imprenditorialità, incubatore d'impresa, start up, aprire un'azienda, incubatori
  lt: startuolis, pradedantis verslas, verslo inkubatorius, startup, naujas verslas
  lv: jaunuzņēmums, biznesa inkubators, startup, startapi
  mt: negozju ġdid, startup, intraprenditorija, startups, negozju ġdid żgħir, imprenditur
  nl: start-up, startende onderneming, ondernemerschap, startups, ondernemer, bedrijf starten, starter
  pl: startup, start-up, inkubator przedsiębiorczości, nowa firma, inkubator
  pt: startup, empresa emergente, empreendedorismo, incubadora de empresas, start-up, startups, criar empresa
  ro: startup, întreprindere nou-înființată, incubator de afaceri, start-up, startup-uri, deschid firmă, înființare firmă
  sk: startup, začínajúca firma, podnikateľský inkubátor, inkubátor, nová firma
  sl: startup, zagonsko podjetje, podjetniški inkubator, start-up, inkubator
  sv: startup, nystartat företag, företagsinkubator, starta företag, entreprenör, start-up, nyföretagande
  see: company, innovation, venture capital

manufacturer:
  bg: производител
  cs: výrobce, producent
  da: producent, fabrikant
  de: Hersteller, Produzent
  el: κατασκευαστής, παραγωγός προϊόντων, κατασκευάστρια εταιρεία
  en: manufacturer, OEM, manufacturers, producer, maker
  es: fabricante, fabricantes, productor
  et: tootja, valmistaja
  fi: valmistaja, tuottaja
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

chamber of commerce:
  bg: търговска камара, бизнес асоциация, стопанска камара
  cs: hospodářská komora, podnikatelská asociace, obchodní komora
  da: handelskammer, brancheforening, erhvervsfremme
  de: Industrie- und Handelskammer, IHK, Handwerkskammer, Wirtschaftsförderung
  el: εμπορικό επιμελητήριο, επιμελητήριο, ΕΒΕΑ, επιμελητήρια
  en: chamber of commerce, business association, trade association
  es: cámara de comercio, asociación empresarial, patronal, CEOE
  et: kaubandus-tööstuskoda, kaubanduskoda, erialaliit, erialaliidu
  fi: kauppakamari, toimialajärjestö
  fr: chambre de commerce, CCI, fédération professionnelle, chambre de métiers, CMA, MEDEF
  ga: cumann tráchtála
  hr: gospodarska komora, obrtnička komora
  hu: kereskedelmi és iparkamara, iparkamara, szakmai szövetség, iparkamarák
  it: camera di commercio, associazione di categoria, CCIAA, camere di commercio, Confindustria
  lt: prekybos rūmai, pramonės ir amatų rūmai, verslo asociacija
  lv: tirdzniecības kamera, nozares asociācija, LTRK
  mt: kamra tal-kummerċ, Malta Chamber
  nl: kamer van koophandel, KvK, brancheorganisatie
  pl: izba gospodarcza, izba handlowa, organizacja branżowa
  pt: câmara de comércio, associação empresarial, CIP, associações empresariais
  ro: cameră de comerț, asociație patronală, CCIR, patronat
  sk: obchodná komora, priemyselná komora, podnikateľské združenie
  sl: gospodarska zbornica, trgovinska zbornica, obrtna zbornica
  sv: handelskammare, branschorganisation
  see: company, trade

automotive industry:
  bg: автомобилна промишленост, автомобилостроене
  cs: automobilový průmysl, automotive, automobilka, autoprůmysl, automobilek
  da: bilindustri
  de: Automobilindustrie, Autohersteller, Automobilzulieferer, Autoindustrie
  el: αυτοκινητοβιομηχανία
  en: automotive industry, automotive, car manufacturer, car maker, carmakers, car industry
  es: industria del automóvil, sector automoción, automoción, automovilístico, fabricante de coches, sector del automóvil
  et: autotööstus
  fi: autoteollisuus, autoteollisuuden
  fr: industrie automobile, constructeur automobile, Renault, équipementier automobile
  ga: tionscal na ngluaisteán
  hr: automobilska industrija
  hu: autóipar, járműipar, autógyár, autógyártó
  it: industria automobilistica, settore automobilistico, casa automobilistica, automotive, Fiat
  lt: automobilių pramonė
  lv: autobūve, autorūpniecība
  mt: industrija tal-karozzi, industrija awtomobilistika
  nl: auto-industrie, automobielindustrie, autofabrikant, autobouwer
  pl: przemysł motoryzacyjny, motoryzacja, branża motoryzacyjna, automotive
  pt: indústria automóvel, setor automóvel, Autoeuropa, fabricante de automóveis, indústria automobilística
  ro: industria auto, industria automobilelor, Dacia, producător auto, constructor auto
  sk: automobilový priemysel, automotive, automobilka, autopriemysel, automobiliek
  sl: avtomobilska industrija
  sv: bilindustri, fordonsindustri
  see: industry, car, manufacturing

shipbuilding:
  bg: корабостроене, корабостроителница
  cs: loděnice, stavba lodí
  da: skibsværft, skibsbygning, værft, bådebygger
  de: Schiffbau, Werft
  el: ναυπηγική, ναυπηγείο
  en: shipbuilding, shipyard
  es: construcción naval, astillero, constructor naval
  et: laevaehitus, laevatehas, laevatehased, laevaehitused
  fi: laivanrakennus, telakka, veneenrakennus, laivanrakennuksen, veneenrakennuksen
  fr: construction navale, chantier naval, construire des bateaux
  ga: longthógáil, longchlós, longthógála
  hr: brodogradnja, brodogradilište
  hu: hajóépítés, hajógyár
  it: cantieristica navale, cantiere navale
  lt: laivų statyba, laivų statykla
  lv: kuģubūve, kuģu būvētava
  mt: bini ta' vapuri, tarzna
  nl: scheepsbouw, scheepswerf, scheepswerven, jachtbouw
  pl: przemysł stoczniowy, stocznia
  pt: construção naval, estaleiro naval, estaleiros navais
  ro: construcții navale, șantier naval
  sk: lodenica, stavba lodí
  sl: ladjedelništvo, ladjedelnica
  sv: skeppsbyggeri, varv, skeppsvarv, båtbyggeri
  see: industry, ship

food industry:
  bg: хранително-вкусова промишленост, производство на храни
  cs: potravinářský průmysl, potravinářství
  da: fødevareindustri, fødevareproduktion
  de: Lebensmittelindustrie, Lebensmittelproduktion, Getränkeindustrie
  el: βιομηχανία τροφίμων, βιομηχανία τροφίμων και ποτών
  en: food industry, food processing, beverage industry, food manufacturer, food company, food producers
  es: industria alimentaria, industria de bebidas, agroalimentario, agroindustria
  et: toiduainetööstus, toidutööstus
  fi: elintarviketeollisuus, juomateollisuus, elintarviketeollisuuden, juomateollisuuden
  fr: industrie agroalimentaire, agroalimentaire, agro-alimentaire, IAA, transformation alimentaire
  ga: tionscal an bhia, próiseáil bia
  hr: prehrambena industrija
  hu: élelmiszeripar, italgyártás
  it: industria alimentare, settore alimentare, agroalimentare, industrie alimentari, agroalimentari
  lt: maisto pramonė, maisto perdirbimas
  lv: pārtikas rūpniecība, pārtikas ražošana
  mt: industrija tal-ikel, ipproċessar tal-ikel
  nl: voedingsindustrie, voedingsmiddelenindustrie
  pl: przemysł spożywczy, przetwórstwo spożywcze
  pt: indústria alimentar, indústria de bebidas, agroalimentar, indústria alimentícia
  ro: industria alimentară, procesarea alimentelor, procesator alimentar
  sk: potravinársky priemysel, potravinárstvo
  sl: živilska industrija, živilskopredelovalna industrija
  sv: livsmedelsindustri, livsmedelsproduktion
  see: food, industry

defence industry:
  bg: отбранителна промишленост, военна промишленост
  cs: obranný průmysl, zbrojní průmysl
  da: forsvarsindustri, våbenindustri
  de: Rüstungsindustrie, Verteidigungsindustrie, Sicherheitsindustrie
  el: αμυντική βιομηχανία
  en: defence industry, arms industry, arms manufacturer, defense industry
  es: industria de defensa, industria armamentística, armamento, industria militar
  et: kaitsetööstus
  fi: puolustusteollisuus, puolustusteollisuuden
  fr: industrie de défense, armement
  ga: tionscal cosanta
  hr: obrambena industrija, vojna industrija
  hu: védelmi ipar, hadiipar
  it: industria della difesa, industria degli armamenti, armamenti, industria bellica
  lt: gynybos pramonė, ginklų pramonė
  lv: aizsardzības rūpniecība, aizsardzības industrija
  mt: industrija tad-difiża
  nl: defensie-industrie, wapenindustrie
  pl: przemysł obronny, przemysł zbrojeniowy
  pt: indústria de defesa, indústria de armamento, armamento, indústria militar
  ro: industria de apărare, armament, Romarm
  sk: obranný priemysel, zbrojársky priemysel
  sl: obrambna industrija, orožarska industrija
  sv: försvarsindustri, vapenindustri
  see: armed forces, industry

engine:
  bg: двигател, електродвигател, помпа, електромотор
  cs: motor, elektromotor, čerpadlo, pumpa, čerpadel
  da: motor, elmotor, forbrændingsmotor, pumpe, gearkasse
  de: Motor, Elektromotor, Antrieb, Pumpe, Getriebe
  el: κινητήρας, ηλεκτροκινητήρας, αντλία, μηχανή εσωτερικής καύσης, αντλίες, μοτέρ
  en: engine, electric motor, drive system, pump, engines, ?motor
  es: motor, motor eléctrico, motor de combustión, bomba hidráulica, ?bomba, turbina, bombas de agua
  et: mootor, elektrimootor, pump, pumbad, diiselmootor
  fi: moottori, sähkömoottori, pumppu, vaihteisto
  fr: moteur électrique, moteur thermique, pompe hydraulique, ?moteur, ?pompe, turbine
  ga: inneall, mótar leictreach, caidéal, innill, caidéil
  hr: elektromotor, motor s unutarnjim izgaranjem, pumpa, ?motor, pogonski
  hu: motor, villanymotor, szivattyú, szivattyúk, hajtómű, hajtóművek
  it: motore, motore elettrico, motore a combustione, pompa
  lt: variklis, elektros variklis, siurblys
  lv: dzinējs, elektromotors, sūknis, motors
  mt: magna tal-kombustjoni, mutur elettriku, pompa, muturi elettriċi, magna tal-karozza
  nl: elektromotor, verbrandingsmotor, pomp, ?motor, aandrijving
  pl: silnik, silnik elektryczny, pompa, napęd
  pt: motor, motor elétrico, motor de combustão, bomba de água, motores, ?bomba, turbina
  ro: motor, motor electric, motor cu ardere, pompă, motoare, turbină
  sk: motor, elektromotor, čerpadlo, pumpa, čerpadiel
  sl: elektromotor, motor z notranjim zgorevanjem, črpalka, ?motor, motorji, pogon
  sv: motor, elmotor, förbränningsmotor, pump, motorer, drivlina, växellåda
  see: machine, component, vehicle

measuring instrument:
  bg: измервателен уред, калибриране, измерване, везна, уред за измерване, измервателни уреди
  cs: měřicí přístroj, měření, kalibrace, měřák, měřidlo, váha, kalibrovat
  da: måleinstrument, måleudstyr, kalibrering, ?vægt, måleapparat
  de: Messgerät, Messtechnik, Kalibrierung, Waage, ?Messung, ?messen
  el: όργανο μέτρησης, διακρίβωση, μετρολογία, μετρητικά όργανα, ζυγαριά, ζυγός
  en: measuring instrument, metrology, calibration, weighing scale, measuring device, ?scales
  es: instrumento de medida, metrología, calibración, báscula, calibrar, aparatos de medición, ?balanza
  et: mõõteriist, mõõtevahend, kalibreerimine, mõõteriistad, kaal, kaalud, mõõdik
  fi: mittalaite, mittaustekniikka, kalibrointi, mitata, mittaus, vaaka, kalibroinnin
  fr: instrument de mesure, métrologie, étalonnage, ?balance, appareil de mesure, étalonner
  ga: ionstraim thomhais, calabrú, calabraithe
  hr: mjerni instrument, mjeriteljstvo, umjeravanje, vaga, mjerač, kalibracija
  hu: mérőműszer, mérőeszköz, kalibrálás, mérés, műszer, mérni
  it: strumento di misura, metrologia, taratura, ?bilancia, calibrazione
  lt: matavimo prietaisas, metrologija, kalibravimas, matuoklis, svarstyklės
  lv: mērinstruments, metroloģija, kalibrēšana, svari, mērītājs
  mt: strument tal-kejl, kalibrazzjoni, miżien, mwieżen
  nl: meetinstrument, meettechniek, kalibratie, ijking, ?meten, meetapparatuur, weegschaal
  pl: przyrząd pomiarowy, metrologia, kalibracja, wzorcowanie, ?waga, miernik elektryczny, kalibrować
  pt: instrumento de medição, metrologia, calibração, calibrar, aparelho de medida
  ro: instrument de măsură, metrologie, calibrare, etalonare, aparate de măsură, cântar
  sk: merací prístroj, meradlo, kalibrácia, merač, kalibrovať, meradiel, kalibrácií
  sl: merilni instrument, merilna naprava, umerjanje, tehtnica, merilnik, kalibracija
  sv: mätinstrument, mätteknik, kalibrering, mätningar, mäta, mätare
  see: sensor, quality control

laser:
  bg: лазер, оптика, фотоника
  cs: laser, optika, fotonika
  da: laser, optik, fotonik
  de: Laser, Optik, Photonik, Lasertechnik
  el: λέιζερ, οπτική, φωτονική
  en: laser, optics, photonics
  es: láser, fotónica, láseres, corte láser
  et: laser, optika, fotoonika
  fi: laser, optiikka, fotoniikka
  fr: laser, optique, photonique, lasers, fibre laser
  ga: léasar, optaic, fótónaic
  hr: laser, optika, fotonika
  hu: lézer, optika, fotonika, optikai, fotonikai
  it: laser, ottica, fotonica, laser industriale, incisione laser
  lt: lazeris, optika, fotonika
  lv: lāzers, optika, fotonika
  mt: lejżer, ottika, fotonika
  nl: laser, optica, fotonica
  pl: laser, optyka, fotonika
  pt: laser, fotónica
  ro: laser, optică, fotonică
  sk: laser, optika, fotonika
  sl: laser, optika, fotonika
  sv: laser, optik, fotonik
  see: machine tool, physics

household appliance:
  bg: домакински уреди, битова техника, пералня уред, хладилник, съдомиялна, прахосмукачка, домакински електроуреди
  cs: domácí spotřebič, elektrospotřebič, bílá technika, pračka, lednička, myčka, vysavač
  da: husholdningsapparat, hvidevarer, vaskemaskine, køleskab, støvsuger, hårde hvidevarer, opvaskemaskine
  de: Haushaltsgerät, Elektrogerät, Unterhaltungselektronik, Waschmaschine, Kühlschrank, Staubsauger
  el: οικιακή συσκευή, ηλεκτρικές συσκευές, ψυγείο, πλυντήριο, κουζίνα
  en: household appliance, white goods, consumer electronics, appliances, washing machine, fridge, dishwasher
  es: electrodoméstico, electrodomésticos, aparato eléctrico, lavadora, frigorífico, lavavajillas, nevera, lavaplatos
  et: kodumasin, kodutehnika, külmkapp, pesumasin, nõudepesumasin, pliidid
  fi: kodinkone, kodinkoneet, kodinelektroniikka, pesukone, jääkaappi, pölynimuri, kodintekniikka
  fr: électroménager, appareil électroménager, électronique grand public, appareils ménagers, machine à laver, frigo, réfrigérateur
  ga: fearas tí, earraí leictreacha, cuisneoir, meaisín níocháin, miasniteoir, cuisneoirí, cuisneora
  hr: kućanski aparat, bijela tehnika, perilica, hladnjak, perilica posuđa, usisavač, hladnjaci
  hu: háztartási gép, háztartási készülék, szórakoztató elektronika, mosógép, hűtőszekrény, porszívó, hűtő
  it: elettrodomestico, elettrodomestici, lavatrice, frigorifero, lavastoviglie, frigo
  lt: buitinė technika, buitiniai prietaisai, šaldytuvas, skalbimo mašina, buitinės technikos parduotuvė, indaplovė
  lv: sadzīves tehnika, mājsaimniecības ierīces, ledusskapis, veļas mašīna, sadzīves tehnikas veikals, trauku mašīna
  mt: apparat domestiku, apparat elettriku tad-dar, friġġ, washing machine, fridge, magna tal-ħasil
  nl: huishoudapparaat, huishoudelijke apparaten, witgoed, wasmachine, koelkast, stofzuiger, huishoudtoestel, afwasmachine, vaatwasser
  pl: sprzęt AGD, AGD, urządzenia gospodarstwa domowego, pralka, lodówka, zmywarka, odkurzacz
  pt: eletrodoméstico, eletrodomésticos, máquina de lavar, frigorífico, geladeira, máquina da loiça
  ro: electrocasnice, aparat electrocasnic, mașină de spălat, frigider, mașină de spălat vase, aragaz
  sk: domáci spotrebič, elektrospotrebič, biela technika, práčka, chladnička, umývačka, vysávač
  sl: gospodinjski aparat, bela tehnika, pralni stroj, hladilnik, pomivalni stroj, sesalnik
  sv: hushållsapparat, vitvaror, hemelektronik, tvättmaskin, kylskåp, dammsugare
  see: electronics, energy label, product

toy:
  bg: играчки, детски стоки, лего, кукла
  cs: hračka, hračky, hraček, stavebnice, panenka, lego, panenek
  da: legetøj, legetøjsbutik, dukker, LEGO
  de: Spielzeug, Spielwaren, Spielsachen, Puppe
  el: παιχνίδι, παιχνίδια, παιχνιδάδικο
  en: toy, toys, doll, toy shop
  es: juguete, juguetes, juguetería, muñeca
  et: mänguasi, mänguasjad, lelu, mänguasjapood, mänguasjapoe, mänguasjapoodi
  fi: lelu, lelut, lelukauppa, nukke
  fr: jouet, jouets, poupée, magasin de jouets
  ga: bréagán, bréagáin
  hr: igračka, igračke, lego, lutka, igračaka
  hu: játékszer, játékbolt, játékok gyerekeknek, játékbaba, játékboltok, játékbabák
  it: giocattolo, giocattoli, giochi per bambini piccoli, bambola, negozio di giocattoli
  lt: žaislas, žaislai
  lv: rotaļlieta, rotaļlietas
  mt: ġugarell, ġugarelli
  nl: speelgoed, speelgoedwinkel, ?pop
  pl: zabawka, zabawki, zabawek, zabawki dla dzieci, lalka, klocki, lalek
  pt: brinquedo, brinquedos, boneca, loja de brinquedos
  ro: jucărie, jucării, păpușă, magazin de jucării
  sk: hračka, hračky, stavebnica, bábika, lego, hračiek
  sl: igrača, igrače, kocke, punčka
  sv: leksak, leksaker, leksaksaffär
  see: product safety, product

cosmetics:
  bg: козметика, козметични продукти, парфюм, крем, грим
  cs: kosmetika, parfém, krém, make-up, kosmetický
  da: kosmetik, plejeprodukter, makeup, shampoo, parfume, creme
  de: Kosmetik, Körperpflegemittel, Shampoo, Schminke, Parfüm
  el: καλλυντικά, άρωμα, μακιγιάζ
  en: cosmetics, personal care products, makeup, perfume, beauty products
  es: cosméticos, cosmética, maquillaje, perfume, productos de belleza
  et: kosmeetika, kosmeetikatooted, parfüüm, meik, nahahooldus
  fi: kosmetiikka, meikki, shampoo, hajuvesi, hajuveden
  fr: cosmétique, produits cosmétiques, maquillage, parfum, produits de beauté
  ga: cosmaidí, smideadh, cumhrán, cumhráin
  hr: kozmetika, kozmetički proizvodi, parfem, krema, šminka
  hu: kozmetikum, kozmetikai termék, smink, sampon, parfüm, kozmetikumok, parfümök
  it: cosmetici, prodotti cosmetici, ?trucco, profumo, prodotti di bellezza
  lt: kosmetika, kvepalai, makiažas
  lv: kosmētika, smaržas, parfimērija
  mt: kożmetiċi, makeup, fwieħa
  nl: cosmetica, make-up, shampoo, parfum
  pl: kosmetyki, perfumy, ?krem, makijaż
  pt: cosméticos, produtos cosméticos, maquilhagem, perfume, maquiagem, produtos de beleza
  ro: cosmetice, produse cosmetice, machiaj, parfum, farduri
  sk: kozmetika, parfum, krém, kozmetický
  sl: kozmetika, kozmetični izdelki, parfum, krema, ličila
  sv: kosmetika, hygienprodukter, smink, schampo, parfym
  see: product, chemical industry

second-hand goods:
  bg: стоки втора употреба, втора ръка, втора употреба, употребявано, секънд хенд
  cs: použité zboží, bazar, second hand, z druhé ruky, bazoš, použité, sekáč
  da: brugte varer, genbrugsbutik, brugt, second hand, DBA, loppefund
  de: Gebrauchtwaren, Secondhand, Secondhandladen, gebraucht, gebraucht kaufen, aus zweiter Hand, Kleinanzeigen
  el: μεταχειρισμένα είδη, μεταχειρισμένα, δεύτερο χέρι
  en: second-hand goods, used goods, thrift shop, ?reuse, second-hand, used items, pre-owned
  es: artículos de segunda mano, productos usados, segunda mano, ?usado, rastro, rastrillo
  et: kasutatud kaup, taaskasutuspood, korduskasutus, kasutatud, second hand, kaltsukas
  fi: käytetty tavara, second hand, käytetty, kierrätystavara, Tori.fi
  fr: produits d'occasion, seconde main, ressourcerie, réemploi, ?occasion, friperie, brocante
  ga: earraí athláimhe, athúsáid, siopa carthanachta, éadaí athláimhe
  hr: rabljena roba, second hand, rabljeno, polovno, iz druge ruke
  hu: használt cikk, használtcikk, turkáló, használt, használtruha, Jófogás, antikvárium
  it: articoli usati, seconda mano, usato, mercatino dell'usato, oggetti usati
  lt: naudoti daiktai, dėvėti drabužiai, naudotos prekės, dėvėti rūbai, padėvėti drabužiai, sendaikčiai
  lv: lietotas preces, lietotu preču veikals, second hand, humpalas, lietots
  mt: oġġetti użati, second hand, użat, oġġetti second hand
  nl: tweedehands, kringloopwinkel, ?hergebruik, tweedehandswinkel, ?gebruikt, ?kringloop, rommelwinkel
  pl: rzeczy używane, towary używane, lumpeks, ?używane, z drugiej ręki, second hand, OLX
  pt: artigos em segunda mão, produtos usados, segunda mão, usados, OLX, feira da ladra
  ro: produse second hand, lucruri folosite, second-hand, la mâna a doua, folosit, OLX, talcioc
  sk: použitý tovar, bazár, second hand, z druhej ruky, bazoš, použité
  sl: rabljeno blago, rabljeni izdelki, ponovna uporaba, rabljeno, iz druge roke, second hand
  sv: begagnade varor, second hand, återbruk, begagnat, loppis, secondhand, Blocket
  see: used car, repair, circular economy

trademark:
  bg: търговска марка, промишлен дизайн, марка, защита на марка
  cs: ochranná známka, průmyslový vzor, ?značka, ochranných známek
  da: varemærke, designbeskyttelse, registrere varemærke, mærkevare
  de: Marke, Markenschutz, Geschmacksmuster, Markenrecht, Markenanmeldung
  el: εμπορικό σήμα, βιομηχανικό σχέδιο, μάρκα, brand
  en: trademark, brand, registered design, register trademark, brand name
  es: marca registrada, marca comercial, diseño industrial registrado, ?marcas, registrar una marca, OEPM
  et: kaubamärk, tööstusdisainilahendus, kaubamärgid, bränd, tööstusdisainilahendused, brändi
  fi: tavaramerkki, mallisuoja, brändi, rekisteröidä tavaramerkki, PRH
  fr: marque commerciale, marque déposée, dessins et modèles, marques, dépôt de marque, INPI, déposer une marque
  ga: trádmharc, branda, brandaí, trádmharcanna
  hr: žig, zaštitni znak, robna marka, brend, ?marka, zaštita imena
  hu: védjegy, márka, formatervezésiminta-oltalom, márkák, védjegyet bejegyezni, márkanév, formatervezésiminta-oltalmi
  it: marchio, marchio registrato, disegni e modelli, registrare un marchio, ?brand, UIBM
  lt: prekės ženklas, prekių ženklas, dizaino registracija, brendas
  lv: preču zīme, zīmols, dizainparaugs, brends
  mt: trademark, marka kummerċjali, brand, ditta kummerċjali
  nl: handelsmerk, merk, modelbescherming, merkregistratie, merknaam
  pl: znak towarowy, marka handlowa, wzór przemysłowy, ?marka, zastrzec nazwę, marek handlowych
  pt: marca registada, marca comercial, desenho industrial registado, ?marcas, registar marca, INPI, ?marca
  ro: marcă înregistrată, marcă comercială, brand, ?mărci, OSIM, înregistrare marcă, ?brand-uri
  sk: ochranná známka, značka výrobku, priemyselný vzor, ?značka, ochranných známok
  sl: blagovna znamka, registriran model, ?znamka, zaščita imena
  sv: varumärke, mönsterskydd, registrera varumärke, PRV
  see: patent, product

nanotechnology:
  bg: нанотехнологии, наноматериали
  cs: nanotechnologie, nanomateriály
  da: nanoteknologi, nanomaterialer
  de: Nanotechnologie, Nanomaterialien
  el: νανοτεχνολογία, νανοϋλικά
  en: nanotechnology, nanomaterials, advanced materials
  es: nanotecnología, nanomateriales
  et: nanotehnoloogia, nanomaterjalid
  fi: nanoteknologia, nanomateriaalit
  fr: nanotechnologie, nanomatériaux
  ga: nanaitheicneolaíocht, nana-ábhair, nanaitheicneolaíochta
  hr: nanotehnologija, nanomaterijali
  hu: nanotechnológia, nanoanyagok, nanotechnológiai
  it: nanotecnologia, nanomateriali
  lt: nanotechnologija, nanomedžiagos
  lv: nanotehnoloģija, nanomateriāli
  mt: nanoteknoloġija, nanomaterjali
  nl: nanotechnologie, nanomaterialen
  pl: nanotechnologia, nanomateriały
  pt: nanotecnologia, nanomateriais
  ro: nanotehnologie, nanomateriale
  sk: nanotechnológia, nanomateriály
  sl: nanotehnologija, nanomateriali
  sv: nanoteknik, nanomaterial
  see: material, research

business directory:
  bg: фирмен каталог, бизнес указател, списък с фирми, фирми в България
  cs: katalog firem, databáze firem, seznam firem
  da: virksomhedsliste, firmakatalog, firmaliste, virksomhedsregistre, de gule sider, krak
  de: Branchenbuch, Firmenverzeichnis, Branchenverzeichnis, Gelbe Seiten, Firmenliste, Unternehmensverzeichnis, Firmensuche, Firmenadressen
  el: επαγγελματικός κατάλογος, κατάλογος επιχειρήσεων, χρυσός οδηγός, επιχειρήσεις κοντά, λίστα εταιρειών
  en: business directory, company directory, yellow pages, list of companies, local businesses
  es: directorio de empresas, guía de empresas, Páginas Amarillas, listado de empresas, empresas por sector
  et: ettevõtete kataloog, firmakataloog, ettevõtete otsing, kollased lehed
  fi: yrityshakemisto, yritysluettelo, yrityshaku, Fonecta, yrityshaun, keltaiset sivut
  fr: annuaire d'entreprises, annuaire professionnel, Pages Jaunes, annuaire pro
  ga: eolaire gnó
  hr: imenik tvrtki, poslovni imenik, popis tvrtki, popis firmi
  hu: cégkatalógus, céglista, szaknévsor, cégkereső, cégjegyzékek, aranyoldalak
  it: elenco aziende, Pagine Gialle, elenco imprese, elenco attività, anagrafe delle imprese
  lt: įmonių katalogas, verslo katalogas, įmonių paieška, Rekvizitai, įmonių sąrašas
  lv: uzņēmumu katalogs, uzņēmumu saraksts, uzņēmumu meklēšana, firmas.lv, Lursoft
  mt: direttorju tan-negozji, Yellow Pages, lista ta' kumpaniji
  nl: bedrijvengids, bedrijvenlijst, gouden gids, bedrijvenregister, lijst van bedrijven
  pl: katalog firm, baza firm, panorama firm, lista firm, spis firm
  pt: diretório de empresas, Páginas Amarelas, lista de empresas
  ro: catalog de firme, lista firmelor, firme din România, Pagini Aurii, căutare firme
  sk: katalóg firiem, databáza firiem, zoznam firiem
  sl: poslovni imenik, seznam podjetij, Bizi, seznam firm
  sv: företagskatalog, företagslista, branschregister, lista över företag, gula sidorna, allabolag, företagsregister sök
  see: company, company register

returns:
  bg: връщане на стока, рекламация, връщане, върна стока
  cs: vrácení zboží, reklamace, vratka, reklamovat, vrátit zboží, vratek
  da: returnering, returvare, reklamation, returnere, retur, bytte vare, sende tilbage
  de: Retoure, Rücksendung, Reklamation, zurückgeben, ?Rückgabe, Umtausch, zurückschicken
  el: επιστροφή προϊόντος, επιστροφές προϊόντων, επιστροφή
  en: product return, returned goods, reverse logistics, ?returns, return an item, send back
  es: devolución de productos, devoluciones, logística inversa, ?devolver, ?devolución, devolver un producto
  et: kauba tagastamine, tagastus, tagastamine, tagastused, tagastamise
  fi: tuotepalautus, palautus, reklamaatio, palauttaa, palautukset, vaihto-oikeus, tuotepalautuksen
  fr: retour produit, retour de marchandises, logistique inverse, ?retours, retourner un article
  ga: earraí aischurtha, earraí a thabhairt, aischur
  hr: povrat robe, reklamacija, vraćanje robe, povrat
  hu: termékvisszaküldés, visszáru, reklamáció, visszaküldés, visszaküldeni, visszáruk, ?csere
  it: reso prodotto, restituzione merce, logistica inversa, ?reso, restituire un prodotto, ?restituzione
  lt: prekių grąžinimas, grąžinimas, grąžinti prekę
  lv: preču atgriešana, preces atdošana, atgriešana, atgriezt preci
  mt: ritorn ta' prodotti, ritorn, refund ta' prodott
  nl: retourzending, retourneren, ?retour, terugsturen, ruilen van aankoop
  pl: zwrot towaru, reklamacja, ?zwroty, oddać towar
  pt: devolução de produtos, logística inversa, devoluções, ?devolver, ?devolução, devolver um produto
  ro: retur produse, returnarea produselor, retururi, ?retur, ?returnare, returnez produs
  sk: vrátenie tovaru, reklamácia, reklamovať, vrátiť tovar, reklamácií
  sl: vračilo blaga, reklamacija, vračila, vrniti blago, reklamirati
  sv: produktretur, retur av varor, reklamation, returnera, retur, byta vara, lämna tillbaka
  see: online shop, guarantee

order:
  bg: поръчка, поръчки, поръчвам, поръчай
  cs: objednávka, objednávky, objednat, objednávat, objednávek
  da: ordre, bestilling, bestille
  de: Bestellung, Auftragsverwaltung, Auftragseingang, ?Aufträge
  el: παραγγελία, παραγγελίες, παραγγέλνω
  en: order management, incoming orders, ?order, place an order
  es: pedido, pedidos, gestión de pedidos, hacer un pedido, ?encargo
  et: tellimus, tellimused, tellimine, tellimise
  fi: tilaus, tilausten hallinta, tilaukset, tilata
  fr: commande, gestion des commandes, carnet de commandes, passer commande
  ga: ordú earraí, orduithe, ordú, ordaithe
  hr: narudžba, narudžbe, naručiti, naručivanje
  hu: megrendelés, rendeléskezelés, ?rendelés, rendelni
  it: ordinazione, gestione ordini, ?ordine, ?ordini, ?ordinare, effettuare un ordine
  lt: užsakymas, užsakymai, užsakyti
  lv: pasūtījums, pasūtījumi, pasūtīt, pasūtīšana
  mt: ordnijiet, ġestjoni tal-ordnijiet, tordna
  nl: bestelling, orderbeheer, order
  pl: zamówienie, zamówienia klientów, zamawiać, zamówić, zamówienie online
  pt: encomenda, gestão de encomendas, fazer encomenda
  ro: comandă, comenzi, comandă online
  sk: objednávka, objednávky, objednať, objednávok
  sl: naročilo, naročila, naročiti, naročati
  sv: beställning, orderhantering, orderingång, beställa, order, ordrar
  see: purchasing, online shop, invoice

competitiveness:
  bg: конкурентоспособност, производителност на труда, конкуренция, конкурентен, конкурентни
  cs: konkurenceschopnost, produktivita práce, konkurence, konkurenční, produktivita
  da: konkurrenceevne, produktivitet
  de: Wettbewerbsfähigkeit, Produktivität
  el: ανταγωνιστικότητα, παραγωγικότητα
  en: competitiveness, productivity
  es: competitividad, productividad
  et: konkurentsivõime, tootlikkus
  fi: kilpailukyky, tuottavuus, tuottavuuden
  fr: compétitivité, productivité
  ga: iomaíochas, táirgiúlacht, iomaíochais
  hr: konkurentnost, produktivnost, konkurencija, konkurentan
  hu: versenyképesség, termelékenység
  it: competitività, produttività
  lt: konkurencingumas, darbo našumas
  lv: konkurētspēja, produktivitāte
  mt: kompetittività, produttività
  nl: concurrentievermogen, productiviteit
  pl: konkurencyjność, produktywność, wydajność pracy, konkurencyjny, ?konkurencja
  pt: competitividade, produtividade
  ro: competitivitate, productivitate
  sk: konkurencieschopnosť, produktivita práce, konkurencia, produktivita, konkurencií
  sl: konkurenčnost, produktivnost, konkurenca, konkurenčen
  sv: konkurrenskraft, produktivitet
  see: economy, company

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

production downtime:
  bg: престой на производството, авария на машина, ефективност на оборудването
  cs: prostoj výroby, porucha stroje, OEE
  da: produktionsstop, maskinstop, nedetid på maskiner
  de: Produktionsausfall, Maschinenstillstand, Anlageneffektivität, OEE
  el: διακοπή παραγωγής, βλάβη μηχανήματος, βλάβη παραγωγής
  en: production downtime, machine failure, OEE
  es: parada de producción, avería de máquina, OEE
  et: tootmisseisak, masinarike, OEE, masina rike
  fi: tuotantokatkos, konerikko, OEE, tuotantokatkoksen
  fr: arrêt de production, panne de machine, TRS
  ga: aga neamhfhónaimh táirgthe, cliseadh meaisín
  hr: zastoj proizvodnje, kvar stroja
  hu: termelésleállás, géphiba, OEE, géphibák
  it: fermo di produzione, guasto macchina, OEE
  lt: gamybos prastova, įrenginio gedimas
  lv: ražošanas dīkstāve, iekārtas bojājums
  mt: waqfien tal-produzzjoni, ħsara fil-magna
  nl: productiestilstand, machinestoring, OEE
  pl: przestój produkcji, awaria maszyny, OEE
  pt: paragem de produção, avaria de máquina, OEE
  ro: oprirea producției, defecțiune utilaj, OEE
  sk: prestoj výroby, porucha stroja, OEE
  sl: zastoj proizvodnje, okvara stroja, OEE
  sv: produktionsstopp, maskinhaveri, OEE
  see: maintenance, machine data, predictive maintenance

supply shortage:
  bg: недостиг на суровини, прекъсване на доставките, риск във веригата на доставки
  cs: výpadek dodávek, nedostatek materiálu, riziko dodavatelského řetězce
  da: leveranceproblemer, materialemangel, forsyningsrisiko, forsyningsrisici
  de: Materialmangel, Lieferkettenrisiko
  el: έλλειψη προμηθειών, διαταραχή εφοδιαστικής αλυσίδας, ελλείψεις προϊόντων
  en: supply shortage, supply chain disruption, supply chain risk, ?shortages
  es: desabastecimiento, interrupción del suministro, riesgo de la cadena de suministro, ?escasez, falta de suministro
  et: tarnehäire, materjalipuudus, tarneraskused
  fi: toimitusvaikeudet, materiaalipula, toimitusketjun häiriö
  fr: pénurie d'approvisionnement, rupture d'approvisionnement, risque fournisseur, ?pénurie
  ga: ganntanas soláthair, cur isteach ar an slabhra soláthair
  hr: nestašica materijala, poremećaj opskrbe
  hu: ellátási zavar, anyaghiány, ellátási kockázat
  it: carenza di materiali, interruzione delle forniture, rischio di fornitura, carenza di componenti, ?carenze
  lt: tiekimo sutrikimai, žaliavų trūkumas
  lv: piegādes traucējumi, materiālu trūkums
  mt: nuqqas ta' provvista, tfixkil fil-provvista
  nl: leveringsproblemen, materiaaltekort, verstoring toeleveringsketen
  pl: niedobór surowców, zakłócenia dostaw, ryzyko w łańcuchu dostaw
  pt: escassez de abastecimento, rutura de abastecimento, risco de fornecimento, escassez, rutura de stock
  ro: criză de materii prime, întreruperea aprovizionării, risc de aprovizionare, penurie, lipsă de stoc
  sk: výpadok dodávok, nedostatok materiálu, riziko dodávateľského reťazca
  sl: pomanjkanje materiala, motnje v dobavi
  sv: leveransstörning, materialbrist, försörjningsrisk
  see: supply chain, raw material, supplier

export control:
  bg: контрол на износа, стоки с двойна употреба
  cs: kontrola vývozu, zboží dvojího užití
  da: eksportkontrol, dual-use produkter
  de: Exportkontrolle, Ausfuhrgenehmigung, Dual-Use-Güter
  el: έλεγχος εξαγωγών, είδη διπλής χρήσης
  en: export control, dual-use goods, export licence
  es: control de exportaciones, productos de doble uso, licencia de exportación
  et: ekspordikontroll, kahesuguse kasutusega kaup
  fi: vientivalvonta, kaksikäyttötuotteet, vientilupa, vientiluvan
  fr: contrôle des exportations, biens à double usage, licence d'exportation
  ga: rialú onnmhairí, earraí dé-úsáide
  hr: kontrola izvoza, roba s dvojnom namjenom
  hu: exportellenőrzés, kettős felhasználású termékek, exportengedély
  it: controllo delle esportazioni, beni a duplice uso, licenza di esportazione
  lt: eksporto kontrolė, dvejopo naudojimo prekės
  lv: eksporta kontrole, divējāda lietojuma preces
  mt: kontroll tal-esportazzjoni, oġġetti b'użu doppju
  nl: exportcontrole, goederen voor tweeërlei gebruik, exportvergunning
  pl: kontrola eksportu, towary podwójnego zastosowania
  pt: controlo das exportações, bens de dupla utilização
  ro: controlul exporturilor, produse cu dublă utilizare
  sk: kontrola vývozu, tovar s dvojakým použitím
  sl: nadzor izvoza, blago z dvojno rabo
  sv: exportkontroll, produkter med dubbla användningsområden
  see: foreign trade, customs, sanctions

product classification:
  bg: класификация на стоките, код по комбинираната номенклатура
  cs: klasifikace zboží, celní kód, kombinovaná nomenklatura
  da: varekode, toldtarifnummer, varenomenklatur, toldtarifnumre
  de: Warennummer, Zolltarifnummer, Produktklassifikation, ECLASS, GTIN, EAN
  el: ταξινόμηση εμπορευμάτων, δασμολογικός κωδικός, συνδυασμένη ονοματολογία
  en: product classification, commodity code, HS code, combined nomenclature
  es: clasificación de productos, código arancelario, nomenclatura combinada
  et: kaubakood, toodete klassifikaator, kombineeritud nomenklatuur, kaubakoodi
  fi: tavaranimikkeistö, nimikekoodi, tuoteluokitus, tuoteluokituksen
  fr: classification des produits, code douanier, nomenclature combinée
  ga: aicmiú táirgí, cód tráchtearra
  hr: klasifikacija proizvoda, tarifna oznaka, kombinirana nomenklatura
  hu: termékbesorolás, vámtarifaszám, kombinált nómenklatúra, vámtarifaszámok
  it: classificazione dei prodotti, codice doganale, nomenclatura combinata
  lt: prekių klasifikatorius, prekės kodas, kombinuotoji nomenklatūra
  lv: preču klasifikācija, preču kods, kombinētā nomenklatūra
  mt: klassifikazzjoni tal-prodotti, nomenklatura magħquda
  nl: goederencode, productclassificatie, gecombineerde nomenclatuur
  pl: klasyfikacja towarów, kod CN, nomenklatura scalona
  pt: classificação de produtos, código pautal, nomenclatura combinada
  ro: clasificarea produselor, cod vamal, nomenclatura combinată
  sk: klasifikácia výrobkov, colný kód, kombinovaná nomenklatúra
  sl: klasifikacija blaga, tarifna oznaka, kombinirana nomenklatura
  sv: varukod, produktklassificering, kombinerade nomenklaturen
  see: product, customs, statistical classification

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
  cs: bezpečnost strojů, strojní zařízení
  da: maskinsikkerhed
  de: Maschinensicherheit, Maschinenrichtlinie, funktionale Sicherheit
  el: ασφάλεια μηχανών
  en: machine safety, machinery regulation, functional safety
  es: seguridad de las máquinas, seguridad funcional
  et: masinaohutus, funktsionaalne ohutus, masina ohutus
  fi: koneturvallisuus, toiminnallinen turvallisuus, koneturvallisuuden
  fr: sécurité des machines, sécurité fonctionnelle
  ga: sábháilteacht innealra
  hr: sigurnost strojeva
  hu: gépbiztonság, funkcionális biztonság
  it: sicurezza delle macchine, direttiva macchine
  lt: mašinų sauga, funkcinė sauga
  lv: mašīnu drošība, funkcionālā drošība
  mt: sikurezza tal-makkinarju
  nl: machineveiligheid, functionele veiligheid
  pl: bezpieczeństwo maszyn, bezpieczeństwo funkcjonalne
  pt: segurança de máquinas, segurança funcional
  ro: securitatea mașinilor, siguranță funcțională
  sk: bezpečnosť strojov, funkčná bezpečnosť
  sl: varnost strojev, funkcionalna varnost
  sv: maskinsäkerhet, funktionssäkerhet
  see: machine, CE marking, occupational health

hardware store:
  bg: железария, магазин за строителни материали, Практикер, Баумакс, строителен магазин
  cs: železářství, hobbymarket, stavebniny, Obi, Hornbach
  da: byggemarked, isenkræmmer, Silvan, havecenter, trælast, havecentre
  de: Baumarkt, Eisenwarenhandlung, Gartencenter, Eisenwaren
  el: κατάστημα σιδηρικών, είδη κιγκαλερίας, χρωματοπωλείο, είδη σπιτιού
  en: hardware store, DIY store, builders' merchant, garden centre, DIY, hardware shop, garden center
  es: ferretería, tienda de bricolaje, centro de jardinería, bricolaje, Leroy Merlin
  et: ehituspood, tööriistapood, aiakeskus, Bauhof, ehituspoed, rauapood, ehituspoodi
  fi: rautakauppa, puutarhamyymälä, K-Rauta, Bauhaus
  fr: magasin de bricolage, quincaillerie, jardinerie, bricolage, Leroy Merlin
  ga: siopa crua-earraí, ionad garraíodóireachta, péint agus crua-earraí, DIY
  hr: željezarija, trgovina građevinskim materijalom, Bauhaus, Pevex, građevinski centar
  hu: barkácsáruház, vaskereskedés, kertészeti áruház, barkácsbolt, Obi, Praktiker, barkácsboltok
  it: ferramenta, negozio fai da te, garden center, fai da te, bricolage, negozio di bricolage, ferramenta online
  lt: statybinių prekių parduotuvė, ūkinių prekių parduotuvė, statybinės prekės, Senukai, ūkinės prekės
  lv: būvmateriālu veikals, saimniecības preču veikals, Depo, būvniecības veikals
  mt: ħanut tal-ħadid, ħanut tal-għodda, hardware store, ironmonger
  nl: bouwmarkt, doe-het-zelfzaak, ijzerwinkel, tuincentrum, doe-het-zelf, Gamma, tuincentra
  pl: sklep budowlany, market budowlany, sklep z narzędziami, castorama
  pt: loja de ferragens, loja de bricolage, centro de jardinagem, bricolage, loja de ferramentas, Leroy Merlin, ferragens
  ro: magazin de bricolaj, magazin de materiale de construcții, bricolaj, Dedeman, feronerie
  sk: železiarstvo, hobbymarket, stavebniny, Obi, Hornbach
  sl: trgovina z gradbenim materialom, železnina, Merkur, Bauhaus, OBI
  sv: byggvaruhus, järnhandel, trädgårdscenter, bygghandel, Bauhaus, järnaffär, trädgårdscentrum
  see: shop, tool, building material

kiosk:
  bg: будка, вендинг машина, павилион, кафемашина автомат, вендинг автомат
  cs: stánek, trafika, prodejní automat, stánky, automat na kávu
  da: kiosk, salgsautomat, 7-Eleven, nærbutik
  de: Kiosk, Trafik, Verkaufsautomat, ?Automat, Späti
  el: περίπτερο, αυτόματος πωλητής
  en: kiosk, newsagent, vending machine, convenience store, tobacconist, newspaper stand, corner store
  es: quiosco, estanco, máquina expendedora, kiosco
  et: kiosk, müügiautomaat, müügiautomaadi
  fi: kioski, myyntiautomaatti, R-kioski, automaatti
  fr: kiosque, bureau de tabac, distributeur automatique, tabac presse, buraliste, kiosque à journaux
  ga: both nuachtán, meaisín díola
  hr: kiosk, trafika, prodajni automat, aparat za kavu, kiosci
  hu: trafik, bódé, árusító automata, trafikok, újságos, ?automata
  it: edicola, tabaccheria, distributore automatico, tabaccaio
  lt: kioskas, prekybos automatas
  lv: kiosks, tirdzniecības automāts, Narvesen
  mt: kjosk, magna tal-bejgħ
  nl: kiosk, verkoopautomaat, avondwinkel, nachtwinkel, krantenwinkel, automaat
  pl: kiosk, automat sprzedający, automat z napojami
  pt: quiosque, tabacaria, máquina de venda automática, tabacarias, máquinas de venda, papelaria e tabacaria
  ro: chioșc, automat de vânzare, chioșcuri, tutungerie, chioșc de ziare
  sk: stánok, trafika, predajný automat, automat na kávu, stánky
  sl: kiosk, trafika, prodajni avtomat, avtomat za kavo
  sv: kiosk, varuautomat, närbutik, pressbyrå, automat
  see: shop, retail

prefabricated building:
  bg: сглобяема къща, модулно строителство
  cs: montovaný dům, modulární stavba, dřevostavba, modulárních staveb, dřevostaveb
  da: præfabrikeret hus, modulbyggeri
  de: Fertighaus, Modulbau, Fertigteil
  el: προκατασκευασμένο σπίτι, προκάτ, προκατασκευασμένα
  en: prefabricated building, modular construction, prefab house, modular house, prefab, tiny house, prefabricated house
  es: casa prefabricada, construcción modular, prefabricado, módulos prefabricados
  et: moodulmaja, elementmaja, soojak
  fi: elementtitalo, moduulirakentaminen, moduulirakentamisen
  fr: maison préfabriquée, construction modulaire, construction hors site, préfabriqué, maison en kit, Algeco
  ga: foirgneamh réamhdhéanta, tógáil mhodúlach
  hr: montažna kuća, modularna gradnja
  hu: készház, moduláris építés, könnyűszerkezetes ház
  it: casa prefabbricata, edilizia modulare, prefabbricato, casette prefabbricate
  lt: surenkamas namas, modulinis namas, skydinis namas, konteinerinis namelis
  lv: saliekamā māja, moduļu māja, karkasa māja, koka mājas
  mt: bini prefabbrikat
  nl: prefabwoning, modulair bouwen
  pl: dom prefabrykowany, budownictwo modułowe
  pt: casa pré-fabricada, construção modular, casa modular
  ro: casă prefabricată, construcție modulară, casă modulară, case modulare, container locuit
  sk: montovaný dom, modulárna stavba, modulárnych stavieb
  sl: montažna hiša, modularna gradnja
  sv: prefabricerat hus, modulbygge, monteringsfärdigt hus
  see: construction, house

roof:
  bg: покрив, фасада, прозорци и врати, прозорци, врати, дограма, майстор покриви
  cs: střecha, fasáda, okna a dveře, okna, dveře, pokrývač, střech
  da: tag, tagdækker, facade, vinduer, døre, tagsten, taglægger
  de: Dach, ?Fassade, ?Fenster, Dachdecker, Dachziegel, ?Türen, Dächer, Dachfläche
  el: στέγη, πρόσοψη κτιρίου, κουφώματα, σκεπή, ταράτσα, παράθυρα, κουφώματα αλουμινίου
  en: roof, roofing, ?facade, ?windows and doors, roofer, ?window
  es: tejado, ?cubierta, ?fachada, ?ventanas, ?techo
  et: katus, fassaad, aknad, aken, katused, uksed, katusetööd
  fi: katto, julkisivu, ikkunat, ikkuna, ovet, kattoremontti
  fr: toiture, ?façade, ?fenêtres, couvreur, toit, ?tuiles
  ga: díon tí, aghaidh foirgnimh, díonta, fuinneoga, doirse, díonadóir, díonadóirí
  hr: krov, fasada, prozori i vrata, prozori, vrata, krovopokrivač
  hu: tető, homlokzat, nyílászáró, tetőfedő, ablak, ablakok, ajtó
  it: tetto, ?facciata, ?infissi, ?serramenti, ?finestre, tegole, copertura tetto, tetti
  lt: stogas, fasadas, langai ir durys, langai, durys, stogdengys
  lv: jumts, fasāde, logi un durvis, durvis, jumiķis, ?logi
  mt: saqaf, faċċata, bejt, bibien, twieqi, aperturi
  nl: dak, ?gevel, ?kozijnen, dakdekker, ?deuren, dakwerken, ?ramen, daken
  pl: dach, ?elewacja, ?okna i drzwi, ?okna, ?drzwi, dekarz, dachy
  pt: telhado, fachada, janelas e portas, ?janelas, ?cobertura
  ro: acoperiș, fațadă, ferestre și uși, acoperișuri, țiglă, termopan, ?ferestre
  sk: strecha, fasáda, okná a dvere, okná, dvere, pokrývač, dvier
  sl: streha, fasada, okna in vrata, okna, vrata, krovec, krovca
  sv: yttertak, fasad, fönster och dörrar, tak, fönster, dörrar, takläggare
  see: construction, renovation

paint:
  bg: бои и лакове, лепило, боя, бои, лак, боядисване
  cs: barvy a laky, lepidlo, nátěr, barva, lak, malíř pokojů, lepidel
  da: maling, lim, lak, farve, malerarbejde, ?male
  de: Farben und Lacke, Klebstoff, Beschichtung, ?Farbe, Lack, ?streichen, Kleber
  el: χρώματα και βερνίκια, κόλλα, επίστρωση, βαφή, μπογιά, μπογιατζής, ελαιοχρωματιστής
  en: paint, coating, adhesive, varnish, paints, ?glue, painter and decorator
  es: pintura industrial, barniz, adhesivo, revestimiento, ?pintor, pegamento, barnices
  et: värvid ja lakid, liim, pinnakate, värv, maaler, värvimine, maalritööd
  fi: maalit, liima, pinnoite, maalata, lakka, lakan
  fr: peinture industrielle, vernis, colle, ?revêtement, peintre en bâtiment
  ga: péint thionsclaíoch, greamachán, péint, péinteáil, greamacháin, péinteála
  hr: boje i lakovi, ljepilo, premaz, boja, lak, bojanje zidova
  hu: festék, lakk, ragasztó, bevonat, festeni, festékek, falfesték
  it: vernici, adesivi, ?rivestimento, ?pittura, ?colla, imbianchino
  lt: dažai ir lakai, klijai, danga, dažai, dažymas
  lv: krāsas un lakas, līme, pārklājums, krāsa, krāsošana, krāsotājs
  mt: żebgħa, kolla, kisi, pittur tad-dar
  nl: verf, lijm, coating, verven, schilderwerk, lak
  pl: farby i lakiery, klej, powłoka, farba, lakier, malarz pokojowy
  pt: tintas e vernizes, cola, revestimento, ?tinta, pintor, verniz
  ro: vopsele și lacuri, adeziv, acoperire, vopsea, lipici
  sk: farby a laky, lepidlo, náter, farba, lak, maliar izieb, lepidiel
  sl: barve in laki, lepilo, premaz, barva, lak, barvanje sten
  sv: målarfärg, lim, lack, ytbeläggning, färg, måla
  see: chemical industry, building material

electric cable:
  bg: електрически кабел, проводник, електроматериали, кабел, разклонител, проводници
  cs: elektrický kabel, kabeláž, elektroinstalační materiál, kabely, drát, prodlužovačka
  da: elkabel, ledning, kabel, kabler, forlængerledning, strømkabel
  de: Elektrokabel, ?Leitung, Kabel, Stromkabel, Verlängerungskabel
  el: ηλεκτρικό καλώδιο, ηλεκτρολογικό υλικό, καλώδια
  en: electric cable, electrical equipment, switchgear
  es: cable eléctrico, material eléctrico, cableado
  et: elektrikaabel, elektriseadmed, juhtmestik, elektrikaablid, kaabel, pikendusjuhe, kaabli
  fi: sähkökaapeli, sähkölaitteet, kaapeli, ?johto, jatkojohto, sähköjohto, ?johdon
  fr: câble électrique, matériel électrique, câblage
  ga: cábla leictreach, trealamh leictreach, cáblaí
  hr: električni kabel, elektroinstalacije, elektromaterijal, kabel, žica, produžni kabel
  hu: villamos kábel, villanyszerelési anyag, kábel, vezeték, hosszabbító
  it: cavo elettrico, materiale elettrico, cablaggio, elettroforniture
  lt: elektros kabelis, elektros įranga, laidai, kabelis, prailgintuvas
  lv: elektrības kabelis, elektroiekārtas, vadi, kabelis, pagarinātājs
  mt: kejbil elettriku, tagħmir elettriku, wajer, kejbils, extension
  nl: elektriciteitskabel, elektrisch materiaal, bekabeling, kabel, snoer, verlengsnoer
  pl: kabel elektryczny, osprzęt elektryczny, przewody, kable, kabel, przewód elektryczny
  pt: cabo elétrico, material elétrico, cablagem, fios elétricos
  ro: cablu electric, materiale electrice, cablaj, cabluri electrice, cablu, cabluri
  sk: elektrický kábel, elektroinštalačný materiál, kabeláž, kábel, drôt, predlžovačka
  sl: električni kabel, elektromaterial, napeljava, kabel, kabli, žica, podaljšek
  sv: elkabel, elmaterial, kablage, kabel, kablar, sladd, förlängningssladd
  see: electronics, component

market:
  bg: пазар, тържище, фермерски пазар, битпазар, базар
  cs: tržiště, tržnice, farmářské trhy, bleší trh, trh, blešák
  da: torvemarked, torvedag, loppemarked, ?marked, kræmmermarked, julemarked
  de: Wochenmarkt, Markthalle, Flohmarkt, Weihnachtsmarkt, ?Markt, Wochenmärkte
  el: λαϊκή αγορά, υπαίθρια αγορά, δημοτική αγορά, παζάρι, λαϊκή
  en: market, street market, farmers' market, flea market, Christmas market, food market
  es: mercadillo, mercado municipal, mercado de abastos, ?mercado, mercado de navidad
  et: turuplats, taluturg, kirbuturg, ?turg, laat, laadad, turg Tallinnas
  fi: tori, kauppahalli, kirpputori, kirppis, markkinat, joulumarkkinat
  fr: marché hebdomadaire, ?halle, marché aux puces, ?marché, marché de Noël, jour de marché, marché couvert
  ga: margadh sráide, margadh feirmeoirí, margadh, margaí, margaidh
  hr: tržnica, plac, buvljak, plac Dolac, sajam antikviteta
  hu: termelői piac, vásárcsarnok, bolhapiac, piac, karácsonyi vásár
  it: mercato rionale, mercato settimanale, mercatino, mercatini di Natale, mercato delle pulci, ?mercato, ?mercati
  lt: turgus, turgavietė, ūkininkų turgus, mugė, turgelis, turgaviečių
  lv: tirgus laukums, zemnieku tirgus, krāmu tirgus, tirgi, gadatirgus, tirdziņš
  mt: suq fit-triq, monti, suq, swieq
  nl: weekmarkt, markthal, rommelmarkt, ?markt, vlooienmarkt, kerstmarkt
  pl: targowisko, bazar, pchli targ, bazarek, rynek miejski, bazarku
  pt: mercado municipal, feira semanal, mercado de rua, ?feira, praça do peixe, feira da cidade, ?mercado
  ro: piață agroalimentară, târg, piață volantă, ?piețe, târguri, târg de Crăciun, ?piața
  sk: trhovisko, tržnica, farmárske trhy, trh, burza vecí
  sl: tržnica, kmečka tržnica, bolšji sejem, sejem, bolšjak
  sv: torghandel, saluhall, loppmarknad, marknad, loppmarknader, julmarknad
  see: shop, food, event
