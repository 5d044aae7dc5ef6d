# Networks: telecoms, internet, connectivity, mobile, domains, mail, messaging, devices, sensors, IoT, edge.

telecommunications:
  bg: телекомуникации, далекосъобщения, електронни съобщения, телеком, телекомуникационен, телекомуникационни
  cs: telekomunikace, elektronické komunikace, telekomunikační
  da: telekommunikation, elektronisk kommunikation, tele, telebranche, telesektor
  de: Telekommunikation, elektronische Kommunikation, TK, Telekom, Telko
  el: τηλεπικοινωνίες, ηλεκτρονικές επικοινωνίες, τηλεπικοινωνιακός, επικοινωνίες
  en: telecommunications, telecoms, electronic communications, telco
  es: telecomunicaciones, comunicaciones electrónicas, telecomunicación, telecos, telecom
  et: telekommunikatsioon, elektrooniline side, ?side, sidefirma, telekom
  fi: televiestintä, tietoliikenne, sähköinen viestintä, telekommunikaatio, tele, televiestintäala, tietoliikenteen
  fr: télécommunications, télécoms, communications électroniques
  ga: teileachumarsáid, cumarsáid leictreonach, cumarsáid
  hr: telekomunikacije, elektroničke komunikacije, telekom, telekomunikacijski
  hu: távközlés, telekommunikáció, elektronikus hírközlés
  it: telecomunicazioni, comunicazioni elettroniche, tlc
  lt: telekomunikacijos, elektroniniai ryšiai, ?ryšiai, ryšio paslaugos
  lv: telekomunikācijas, elektroniskie sakari, ?sakari, sakaru pakalpojumi
  mt: telekomunikazzjoni, komunikazzjonijiet elettroniċi, komunikazzjoni
  nl: telecommunicatie, telecom, elektronische communicatie
  pl: telekomunikacja, łączność elektroniczna, telekom, telekomunikacyjny, łączność, telekomu
  pt: telecomunicações, comunicações eletrónicas, telecomunicação
  ro: telecomunicații, comunicații electronice, telecom, telecomunicație
  sk: telekomunikácie, elektronické komunikácie, telekomunikačný
  sl: telekomunikacije, elektronske komunikacije, telekom, telekomunikacijski
  sv: telekommunikation, elektronisk kommunikation, telekom, tele, telekombransch
  see: internet, mobile network, telephone

telecom operator:
  bg: телекомуникационен оператор, мобилен оператор, оператор, Виваком, Йеттел
  cs: telekomunikační operátor, mobilní operátor, operátor, T-Mobile, Vodafone
  da: teleselskab, teleudbyder, mobilselskab, TDC, Telenor, mobiludbyder
  de: Telekommunikationsanbieter, Mobilfunkanbieter, Handyanbieter, Vodafone
  el: πάροχος τηλεπικοινωνιών, εταιρεία κινητής τηλεφωνίας, Cosmote, Vodafone, πάροχοι κινητής
  en: telecom operator, network operator, mobile operator, phone company, telephone company, mobile provider
  es: operador de telecomunicaciones, operador móvil, operadora, compañía telefónica, Movistar, operadores, operadoras
  et: sideettevõtja, telekommunikatsiooniettevõte, mobiilioperaator, Telia, Elisa, Tele2
  fi: teleoperaattori, operaattori, matkapuhelinoperaattori, Elisa, teleyritys, teleyrityksen
  fr: opérateur télécom, opérateur de télécommunications, opérateur mobile, SFR
  ga: oibreoir teileachumarsáide, oibreoir líonra, Eir, Vodafone
  hr: telekomunikacijski operator, mobilni operator, operator, Telemach
  hu: távközlési szolgáltató, mobilszolgáltató, Vodafone, Yettel, Telekom
  it: operatore di telecomunicazioni, operatore telefonico, operatore mobile, compagnia telefonica, TIM, Vodafone
  lt: telekomunikacijų operatorius, ryšio operatorius, mobiliojo ryšio operatorius, Telia, Tele2
  lv: telekomunikāciju operators, mobilo sakaru operators, LMT, Tele2
  mt: operatur tat-telekomunikazzjoni, operatur tal-mowbajl, GO, Melita, Epic
  nl: telecomaanbieder, telecomoperator, mobiele aanbieder, KPN, Proximus, telecombedrijf, telecombedrijven
  pl: operator telekomunikacyjny, operator komórkowy, operator, operatorzy, Orange, T-Mobile
  pt: operador de telecomunicações, operadora móvel, MEO, NOS, Vodafone, operadores móveis, operadora
  ro: operator de telecomunicații, operator de telefonie mobilă, ?Orange, Vodafone, Digi, operatori telecom
  sk: telekomunikačný operátor, mobilný operátor, operátor, Orange, Telekom
  sl: telekomunikacijski operater, mobilni operater, operater, operaterji, Telekom Slovenije, Telemach
  sv: teleoperatör, telekomoperatör, mobiloperatör, Telia, operatör, mobiloperatörer, telebolag
  see: internet provider, mobile network, telecommunications

internet:
  bg: интернет, световна мрежа, нет, интернета
  cs: internet, celosvětová síť, ?net, internetový, síť internet
  da: internet, internettet, nettet, web, world wide web
  de: Internet, World Wide Web, Web
  el: διαδίκτυο, ίντερνετ, internet, ίντερνετ σπιτιού
  en: internet, world wide web, ?net, ?web
  es: internet, red de internet
  et: internet, veeb, nett, võrguühendus, võrguühendused
  fi: internet, netti, ?web, ?verkko
  fr: internet, le web, toile internet
  ga: idirlíon, an gréasán domhanda, idirlín, gréasán, internet
  hr: internet, svjetska mreža, ?net, internetski
  hu: internet, világháló, ?net, web
  it: internet, rete internet, ?web, ?rete
  lt: internetas, žiniatinklis, saitynas, netas, internetinis
  lv: internets, globālais tīmeklis, tīmeklis, nets
  mt: internet, world wide web, net, web
  nl: internet, wereldwijd web, web, world wide web
  pl: internet, sieć internetowa, ?net, ?sieć, internecie
  pt: internet, rede de internet, ?net, ?web
  ro: internet, rețeaua internet, ?net, ?web
  sk: internet, celosvetová sieť, ?net, internetový
  sl: internet, medmrežje, svetovni splet, ?net, internetni
  sv: internet, webben, nätet, world wide web
  see: internet access, broadband, website

internet access:
  bg: достъп до интернет, интернет връзка, интернет у дома, домашен интернет, ?връзка
  cs: připojení k internetu, přístup k internetu, ?připojení, internet domů, internet do domu
  da: internetadgang, internetforbindelse, internet hjemme, internetabonnement, netadgang
  de: Internetzugang, Internetanschluss, Internetverbindung, WLAN-Anschluss, Internet zu Hause
  el: πρόσβαση στο διαδίκτυο, σύνδεση στο διαδίκτυο, σύνδεση ίντερνετ, πρόσβαση internet
  en: internet access, internet connection, connectivity, home internet, internet at home
  es: acceso a internet, conexión a internet, conectividad, ?conexión, internet en casa, contratar internet
  et: internetiühendus, interneti juurdepääs, internet koju, koduinternet, netiühendus, internetiühendused, koduinterneti
  fi: internetyhteys, nettiyhteys, verkkoyhteys, netti kotiin, nettiliittymä, nettiyhteydet, internetyhteyden
  fr: accès à internet, connexion internet, raccordement internet, internet à domicile, ?box, abonnement internet
  ga: rochtain ar an idirlíon, nasc idirlín, nasc idirlín baile, idirlíon baile
  hr: pristup internetu, internetska veza, ?veza, priključak interneta, internet kod kuće
  hu: internet-hozzáférés, internetkapcsolat, otthoni internet, net otthonra, internet-előfizetés, internetelérés, internetkapcsolatok
  it: accesso a internet, connessione internet, connettività, ?connessione, abbonamento internet, internet casa, collegamento a internet
  lt: interneto prieiga, interneto ryšys, internetas į namus, interneto įvedimas, namų internetas
  lv: interneta piekļuve, interneta pieslēgums, internets mājās, interneta pieslēgšana, mājas internets
  mt: aċċess għall-internet, konnessjoni tal-internet, internet fid-dar, home internet
  nl: internettoegang, internetverbinding, internetaansluiting, internet thuis, internetabonnement
  pl: dostęp do internetu, łącze internetowe, połączenie internetowe, internet w domu, internet domowy, łącze, podłączenie internetu
  pt: acesso à internet, ligação à internet, conectividade, internet em casa, conexão à internet
  ro: acces la internet, conexiune la internet, abonament internet, conectare la internet, internet acasă, ?conexiune, net acasă
  sk: prístup na internet, pripojenie na internet, ?pripojenie, internet domov, internet do domu
  sl: dostop do interneta, internetna povezava, internetni priključek, ?povezava, priključek za internet, internet doma
  sv: internetåtkomst, internetuppkoppling, internetanslutning, internet hemma, internetabonnemang, uppkoppling
  see: broadband, internet provider, wireless internet

internet provider:
  bg: интернет доставчик, доставчик на интернет, провайдър
  cs: poskytovatel internetu, poskytovatel připojení, provider
  da: internetudbyder, ISP, bredbåndsudbyder, internetselskab
  de: Internetanbieter, Internetprovider, ISP, Provider
  el: πάροχος διαδικτύου, πάροχος internet, πάροχοι ίντερνετ
  en: internet provider, internet service provider, ISP, internet company, broadband provider
  es: proveedor de internet, ISP, compañía de internet, operador de internet
  et: internetiteenuse pakkuja, internetipakkuja
  fi: internetpalveluntarjoaja, nettioperaattori, ISP, netin tarjoaja
  fr: fournisseur d'accès à internet, FAI, fournisseur d'accès, fournisseur internet, opérateur internet
  ga: soláthraí idirlín, soláthraí seirbhísí idirlín
  hr: pružatelj internetskih usluga, davatelj internetskih usluga, operator interneta, internet provider
  hu: internetszolgáltató, ISP
  it: fornitore di servizi internet, provider internet, ISP, fornitore internet, gestore internet, ?provider
  lt: interneto paslaugų teikėjas, interneto tiekėjas
  lv: interneta pakalpojumu sniedzējs, interneta nodrošinātājs
  mt: fornitur tal-internet, ISP
  nl: internetprovider, internetaanbieder, ISP, provider
  pl: dostawca internetu, ISP, operator internetu
  pt: fornecedor de internet, operador de internet, ISP, provedor de internet
  ro: furnizor de internet, ISP, provider internet, firmă de internet
  sk: poskytovateľ internetu, poskytovateľ internetového pripojenia, provider
  sl: ponudnik interneta, ponudnik internetnih storitev, operater interneta
  sv: internetleverantör, bredbandsleverantör, bredbandsbolag, ISP, internetoperatör
  see: internet access, telecom operator

broadband:
  bg: широколентов интернет, широколентов достъп, високоскоростен интернет, бърз интернет
  cs: širokopásmový internet, vysokorychlostní internet, širokopásmové připojení
  da: bredbånd, højhastighedsinternet, hurtigt internet, gigabit
  de: Breitband, Breitbandausbau, Breitbandanschluss, schnelles Internet, Highspeed-Internet, Gigabit
  el: ευρυζωνικότητα, ευρυζωνική σύνδεση, γρήγορο ίντερνετ, γρήγορο internet, ευρυζωνικά δίκτυα
  en: broadband, high-speed internet, gigabit, fast internet
  es: banda ancha, internet de alta velocidad, internet rápido, ?UNICO, banda ultraancha
  et: lairibaühendus, lairibaühendused, kiire internet, lairiba, lairibainternet, kiire nett, lairibainterneti
  fi: laajakaista, nopea nettiyhteys, nopea netti, laajakaistaliittymä, giganetti
  fr: haut débit, très-haut débit, large bande, THD, internet haut débit
  ga: leathanbhanda, idirlíon ardluais, broadband
  hr: širokopojasni internet, širokopojasni pristup, brzi internet
  hu: szélessáv, szélessávú internet, nagy sebességű internet, gyors internet, gigabites internet
  it: banda larga, banda ultralarga, internet veloce, ultrabroadband, banda ultra larga, ADSL veloce, BUL
  lt: plačiajuostis ryšys, plačiajuostis internetas, spartusis internetas, greitas internetas
  lv: platjoslas internets, platjosla, ātrgaitas internets, ātrs internets
  mt: broadband, internet b'veloċità għolja
  nl: breedband, snel internet, supersnel internet, gigabit
  pl: internet szerokopasmowy, łącze szerokopasmowe, szybki internet, szerokopasmowy
  pt: banda larga, internet de alta velocidade, internet rápida, banda ultralarga, alto débito
  ro: bandă largă, internet de mare viteză, internet rapid
  sk: širokopásmový internet, širokopásmové pripojenie, vysokorýchlostný internet
  sl: širokopasovni internet, širokopasovni dostop, hitri internet
  sv: bredband, höghastighetsinternet, snabbt internet, bredbandsutbyggnad, gigabit
  see: broadband coverage, fibre optic, internet access

broadband coverage:
  bg: широколентово покритие, покритие с интернет
  cs: pokrytí internetem, pokrytí širokopásmovým internetem
  da: bredbåndsdækning, bredbåndskort
  de: Breitbandverfügbarkeit, Breitbandatlas, Breitbandversorgung
  el: ευρυζωνική κάλυψη, κάλυψη διαδικτύου, διαθεσιμότητα οπτικής ίνας
  en: broadband coverage, broadband availability, broadband map, check broadband availability, fibre availability, fibre coverage
  es: cobertura de banda ancha, mapa de banda ancha, cobertura de fibra, cobertura de internet, comprobar cobertura
  et: lairiba katvus, interneti katvus
  fi: laajakaistan saatavuus, laajakaistapeitto
  fr: couverture haut débit, couverture internet, carte fibre, éligibilité fibre, test d'éligibilité, déploiement fibre
  ga: clúdach leathanbhanda, infhaighteacht leathanbhanda
  hr: pokrivenost širokopojasnim internetom, dostupnost interneta
  hu: szélessávú lefedettség, internetlefedettség
  it: copertura banda larga, copertura internet, verifica copertura, copertura fibra, aree bianche, copertura ADSL
  lt: plačiajuosčio ryšio aprėptis, interneto aprėptis, interneto aprėpčių
  lv: platjoslas pārklājums, interneta pārklājums
  mt: kopertura tal-broadband
  nl: breedbanddekking, breedbandkaart, internetdekking
  pl: zasięg internetu, dostępność internetu szerokopasmowego, białe plamy, sprawdzić dostępność internetu
  pt: cobertura de banda larga, mapa de cobertura, cobertura de fibra, cobertura de internet, verificar cobertura
  ro: acoperire în bandă largă, acoperire internet, acoperire fibră, acoperire net
  sk: pokrytie internetom, pokrytie širokopásmovým internetom
  sl: pokritost s širokopasovnim internetom, bele lise
  sv: bredbandstäckning, bredbandskarta, bredbandskartläggning
  see: broadband, mobile coverage, fibre optic

fibre optic:
  bg: оптичен интернет, оптични влакна, оптична мрежа, оптика до дома, оптичен кабел, фибър, фибри
  cs: optický internet, optická síť, optické vlákno, optika do domu, optický kabel, optických vláken
  da: fibernet, fiberbredbånd, lysleder, fiber, fiberforbindelse, fiberkabel, fiberinternet
  de: Glasfaser, Glasfaserausbau, Glasfaseranschluss, FTTH
  el: οπτική ίνα, οπτικές ίνες, FTTH, ίνα, fiber
  en: fibre optic, fibre broadband, fiber, FTTH, fibre, optical fibre, fiber optic
  es: fibra óptica, FTTH, fibra, internet fibra, instalación de fibra
  et: valguskaabel, fiiberoptika, kiudoptiline võrk, fiiber, optiline kaabel, valguskaabli
  fi: valokuitu, kuituverkko, valokuituyhteys, kuitu, kuituyhteys, kuituliittymä, valokuidut
  fr: fibre optique, réseau fibre, FTTH, fibre, internet fibre, raccordement fibre
  ga: snáithín optach, leathanbhanda snáithín, snáithínoptaic, snáthoptaic
  hr: optički internet, svjetlovod, optička mreža, svjetlovodna mreža, optički kabel, svjetlovodni
  hu: optikai hálózat, üvegszál, optikai kábel, FTTH, optikai internet, üvegszálas internet
  it: fibra ottica, rete in fibra, FTTH, fibra, internet in fibra, fibra FTTH
  lt: šviesolaidis, šviesolaidinis internetas, optinis kabelis, optinis internetas, optinė skaidula, šviesolaidžio
  lv: optiskais internets, optiskā šķiedra, optiskais tīkls, optiskais kabelis
  mt: fibra ottika, fibre, fiber, internet bil-fibra
  nl: glasvezel, glasvezelnetwerk, glasvezelaansluiting, glasvezelkabel, fiber
  pl: światłowód, sieć światłowodowa, internet światłowodowy
  pt: fibra ótica, rede de fibra, FTTH, ?fibra, fibra óptica, internet fibra
  ro: fibră optică, rețea de fibră optică, fibră, internet fibră
  sk: optický internet, optické vlákno, optická sieť, optika do domu, optický kábel, optických vlákien
  sl: optično vlakno, optično omrežje, optični internet, optični kabel
  sv: fiber, fibernät, optisk fiber, bredband via fiber, fiberanslutning, fiberkabel, fiberbredband
  see: broadband, telecom infrastructure

DSL and cable internet:
  bg: DSL, кабелен интернет, кабеларка
  cs: DSL, kabelový internet, VDSL, kabelovka
  da: DSL, kabelinternet, ADSL
  de: DSL, Kabelinternet, VDSL
  el: DSL, ADSL, καλωδιακό διαδίκτυο, VDSL
  en: DSL, cable internet, ADSL
  es: ADSL, internet por cable, DSL
  et: DSL, kaabelinternet, ADSL, kaabelinterneti
  fi: DSL, kaapelinetti, ADSL
  fr: ADSL, internet par câble, DSL, VDSL, fin du cuivre
  ga: DSL, idirlíon cábla
  hr: DSL, kabelski internet, ADSL
  hu: DSL, kábelinternet, ADSL, kábelinternetek
  it: ADSL, internet via cavo, DSL
  lt: DSL, kabelinis internetas
  lv: DSL, kabeļinternets
  mt: DSL, internet bil-kejbil
  nl: DSL, kabelinternet, ADSL
  pl: DSL, internet kablowy, ADSL, kablówka, kablówek
  pt: ADSL, internet por cabo, DSL
  ro: DSL, internet prin cablu
  sk: DSL, káblový internet, ADSL, káblovka, kábloviek
  sl: DSL, kabelski internet, ADSL
  sv: DSL, kabelinternet, ADSL
  see: broadband, internet access

satellite communication:
  bg: сателитен интернет, сателитна връзка, спътникови комуникации, Starlink, Старлинк
  cs: satelitní internet, satelitní komunikace, satelitní připojení, Starlink
  da: satellitinternet, satellitkommunikation
  de: Satelliteninternet, Satellitenkommunikation, Satcom
  el: δορυφορικό διαδίκτυο, δορυφορικές επικοινωνίες, Starlink, δορυφορικό ίντερνετ
  en: satellite internet, satellite communication, satcom, Starlink, internet via satellite
  es: internet por satélite, comunicaciones por satélite, Starlink, internet satelital
  et: satelliitinternet, satelliitside, Starlink, satelliitinterneti
  fi: satelliittinetti, satelliittiyhteys, satelliittiviestintä, satelliittiyhteyden
  fr: internet par satellite, communication par satellite, satcom, Starlink
  ga: idirlíon satailíte, cumarsáid satailíte
  hr: satelitski internet, satelitska komunikacija, Starlink
  hu: műholdas internet, műholdas kommunikáció
  it: internet satellitare, comunicazioni satellitari, internet via satellite, Starlink, internet satellite
  lt: palydovinis internetas, palydovinis ryšys, Starlink
  lv: satelītinternets, satelītsakari, Starlink
  mt: internet bis-satellita, komunikazzjoni bis-satellita
  nl: satellietinternet, satellietcommunicatie
  pl: internet satelitarny, łączność satelitarna, Starlink
  pt: internet por satélite, comunicações por satélite, Starlink, internet via satélite
  ro: internet prin satelit, comunicații prin satelit, Starlink
  sk: satelitný internet, satelitná komunikácia, Starlink
  sl: satelitski internet, satelitske komunikacije, Starlink
  sv: satellitinternet, satellitkommunikation
  see: broadband, space

internet speed:
  bg: скорост на интернет, тест за скорост, speedtest, бързина на интернет
  cs: rychlost internetu, test rychlosti internetu, speedtest
  da: internethastighed, hastighedstest, speedtest, langsomt internet, netværkshastighed
  de: Internetgeschwindigkeit, Breitbandmessung, Speedtest, langsames Internet, Internet-Speedtest
  el: ταχύτητα διαδικτύου, τεστ ταχύτητας, speedtest, ταχύτητα ίντερνετ
  en: internet speed, speed test, download speed, speedtest, slow internet, broadband speed
  es: velocidad de internet, test de velocidad, speedtest, medir velocidad, internet lento, velocidad de conexión
  et: interneti kiirus, kiirustest, speedtest, kiirustesti, speedtesti
  fi: nettiyhteyden nopeus, nopeustesti, speedtest, hidas netti, netin nopeus
  fr: débit internet, test de débit, vitesse internet, speedtest, speed test, connexion lente, débit
  ga: luas idirlín, tástáil luais, luas leathanbhanda
  hr: brzina interneta, test brzine interneta, speedtest, brzina neta
  hu: internetsebesség, sebességteszt, speedtest, lassú internet, netsebesség, sebességtesztek
  it: velocità internet, speed test, test velocità, speedtest, internet lento, velocità di connessione
  lt: interneto greitis, interneto greičio matavimas, interneto greičio testas, speedtest, interneto greičio
  lv: interneta ātrums, interneta ātruma tests, speedtest, interneta tests
  mt: veloċità tal-internet, test tal-veloċità, speed test
  nl: internetsnelheid, snelheidstest, speedtest, traag internet
  pl: prędkość internetu, test prędkości internetu, speedtest, szybkość internetu
  pt: velocidade da internet, teste de velocidade, speedtest, internet lenta, medir velocidade
  ro: viteza internetului, test de viteză, speedtest, speed test, viteză net, internet lent
  sk: rýchlosť internetu, test rýchlosti internetu, speedtest
  sl: hitrost interneta, test hitrosti interneta, speedtest, hitrost neta
  sv: internethastighet, bredbandshastighet, hastighetstest, långsamt internet, bredbandskollen, speedtest
  see: broadband, bandwidth

bandwidth:
  bg: честотна лента, капацитет на връзката, латентност, пинг
  cs: šířka pásma, propustnost, latence, ping
  da: båndbredde, latenstid, forsinkelse i netværk
  de: Bandbreite, Datenrate, Latenz
  el: εύρος ζώνης, καθυστέρηση δικτύου, bandwidth, latency
  en: bandwidth, data rate, throughput, latency, ping, Mbps, transfer speed
  es: ancho de banda, latencia, tasa de transferencia, ping, Mbps, megas
  et: ribalaius, läbilaskevõime, latentsus
  fi: kaistanleveys, siirtonopeus, viive verkossa, kaistanleveyden, siirtonopeuden
  fr: bande passante, latence, débit de données, ping, Mbit/s
  ga: bandaleithead, aga folaigh
  hr: propusnost mreže, širina pojasa, latencija, ping, propusnost
  hu: sávszélesség, késleltetés, adatátviteli sebesség
  it: larghezza di banda, latenza, velocità di trasmissione, ping, Mbps
  lt: pralaidumas, duomenų perdavimo sparta, delsa
  lv: joslas platums, datu pārraides ātrums, latentums
  mt: bandwidth, latenza
  nl: bandbreedte, latentie, datasnelheid
  pl: przepustowość łącza, szerokość pasma, opóźnienie sieci, przepustowość, ping, megabity
  pt: largura de banda, latência, ping, Mbps, megas
  ro: lățime de bandă, latență, ?bandă, ping, Mbps
  sk: šírka pásma, prenosová rýchlosť, latencia, ping, priepustnosť
  sl: pasovna širina, hitrost prenosa, zakasnitev omrežja, ping, prepustnost
  sv: bandbredd, latens, dataöverföringshastighet
  see: internet speed, internet traffic

internet traffic:
  bg: интернет трафик, трафик на данни
  cs: datový provoz, internetový provoz
  da: internettrafik, datatrafik
  de: Internetverkehr, Datenverkehr, Datenvolumen
  el: κίνηση διαδικτύου, κίνηση δεδομένων
  en: internet traffic, data traffic, data volume
  es: tráfico de internet, tráfico de datos
  et: internetiliiklus, andmeliiklus, andmemaht
  fi: internetliikenne, dataliikenne, datamäärä, internetliikenteen, dataliikenteen
  fr: trafic internet, trafic de données
  ga: trácht idirlín, trácht sonraí
  hr: internetski promet, podatkovni promet
  hu: internetforgalom, adatforgalom, internetforgalmi, adatforgalmi
  it: traffico internet, traffico dati
  lt: interneto srautas, interneto duomenų srautas
  lv: interneta trafiks, datplūsma, datu apjoms
  mt: traffiku tal-internet, traffiku tad-data
  nl: internetverkeer, dataverkeer, datavolume
  pl: ruch internetowy, ruch danych, transfer w sieci
  pt: tráfego de internet, tráfego de dados
  ro: trafic de internet, trafic de date
  sk: internetová prevádzka, dátová prevádzka
  sl: internetni promet, podatkovni promet
  sv: internettrafik, datatrafik, datavolym
  see: bandwidth, network monitoring

mobile network:
  bg: мобилна мрежа, мобилни комуникации, мобилна връзка, мобилен, GSM, мобилни
  cs: mobilní síť, mobilní komunikace, mobil síť, GSM, mobilní
  da: mobilnet, mobilnetværk, mobilkommunikation
  de: Mobilfunk, Mobilfunknetz, Mobilnetz, Handynetz
  el: κινητό δίκτυο, κινητή τηλεφωνία, δίκτυο κινητής τηλεφωνίας, δίκτυα κινητής
  en: mobile network, cellular network, mobile communications, phone network
  es: red móvil, telefonía móvil, comunicaciones móviles, telefonía celular, red telefónica
  et: mobiilivõrk, mobiilside, mobiiliside, mobiilivõrgud
  fi: matkapuhelinverkko, mobiiliverkko, matkaviestintä
  fr: réseau mobile, téléphonie mobile, communications mobiles, réseau téléphonique, réseau cellulaire
  ga: líonra móibíleach, líonra soghluaiste
  hr: mobilna mreža, pokretna mreža, mobilne komunikacije, mobilni, GSM
  hu: mobilhálózat, mobiltelefon-hálózat, mobilkommunikáció, mobilhálózatok, mobiltelefon-hálózatok
  it: rete mobile, telefonia mobile, rete cellulare, rete cellulari, rete telefonica mobile
  lt: judriojo ryšio tinklas, mobilusis ryšys, mobilusis tinklas, mobilus ryšys, mobiliojo ryšio tinklas
  lv: mobilais tīkls, mobilie sakari, mobilais, mobilo sakaru tīkls
  mt: network mobbli, telefonija mobbli, netwerk mobbli, mobile network
  nl: mobiel netwerk, mobiele telefonie, mobiele communicatie
  pl: sieć komórkowa, telefonia komórkowa, łączność komórkowa, komórkowy, GSM
  pt: rede móvel, comunicações móveis, telefonia móvel, redes móveis, rede celular, rede de telemóvel
  ro: rețea mobilă, telefonie mobilă, comunicații mobile, rețele mobile, rețea de telefonie
  sk: mobilná sieť, mobilné komunikácie, GSM, mobilný
  sl: mobilno omrežje, mobilne komunikacije, mobilna telefonija, mobilni, GSM
  sv: mobilnät, mobiltelefonnät, mobilkommunikation, mobilnätet, mobiltelefoni
  see: 5G, mobile coverage, telecom operator

5G:
  bg: 5G, 4G, LTE, мрежа от пето поколение
  cs: 5G, 4G, LTE, síť 5G
  da: 5G, 4G, LTE, 5G-netværk
  de: 5G, 4G, LTE, 5G-Netz
  el: 5G, 4G, LTE, δίκτυο 5G
  en: 5G, 4G, LTE, fifth generation network
  es: 5G, 4G, LTE, red 5G
  et: 5G, 4G, LTE, 5G võrk
  fi: 5G, 4G, LTE, 5G-verkko
  fr: 5G, 4G, LTE, réseau 5G, réseau 4G
  ga: 5G, 4G, LTE, líonra 5G
  hr: 5G, 4G, LTE, 5G mreža
  hu: 5G, 4G, LTE, 5G-hálózat
  it: 5G, 4G, LTE, rete 5G
  lt: 5G, 4G, LTE, 5G ryšys
  lv: 5G, 4G, LTE, 5G tīkls
  mt: 5G, 4G, LTE, network 5G
  nl: 5G, 4G, LTE, 5G-netwerk
  pl: 5G, 4G, LTE, sieć 5G, internet 5G, technologia 5G
  pt: 5G, 4G, LTE, rede 5G
  ro: 5G, 4G, LTE, rețea 5G
  sk: 5G, 4G, LTE, sieť 5G
  sl: 5G, 4G, LTE, omrežje 5G
  sv: 5G, 4G, LTE, 5G-nät
  see: mobile network, private mobile network, mobile coverage

private mobile network:
  bg: частна 5G мрежа, частна мобилна мрежа
  cs: privátní síť 5G, kampusová síť
  da: privat 5G-net, privat mobilnet
  de: Campusnetz, privates 5G-Netz, Campus-Netzwerk
  el: ιδιωτικό δίκτυο 5G
  en: private mobile network, private 5G, campus network
  es: red 5G privada, red privada móvil
  et: privaatne 5G võrk, erivõrk, erivõrgu
  fi: yksityisverkko, yksityinen 5G-verkko, paikallisverkko 5G
  fr: réseau mobile privé, 5G privée
  ga: líonra 5G príobháideach
  hr: privatna 5G mreža, privatna mobilna mreža
  hu: privát 5G-hálózat, campushálózat, campushálózatok
  it: rete 5G privata, rete mobile privata
  lt: privatus 5G tinklas
  lv: privātais 5G tīkls
  mt: network 5G privat
  nl: privaat 5G-netwerk, privaat mobiel netwerk
  pl: prywatna sieć 5G, sieć kampusowa
  pt: rede 5G privada, rede móvel privada
  ro: rețea 5G privată
  sk: privátna 5G sieť, kampusová sieť
  sl: zasebno omrežje 5G
  sv: privat 5G-nät, privat mobilnät
  see: 5G, industry 4.0, edge computing

mobile coverage:
  bg: мобилно покритие, покритие на мобилна мрежа, обхват, карта на покритието, няма обхват, мобилен сигнал
  cs: pokrytí mobilním signálem, mobilní signál, pokrytí signálem, signál, mapa pokrytí, pokrytí
  da: mobildækning, dækningskort, dækning, dårlig dækning, ingen dækning, mobilsignal
  de: Mobilfunkabdeckung, Netzabdeckung, Funkloch, Handyempfang, kein Netz, ?Empfang
  el: κάλυψη κινητής τηλεφωνίας, κάλυψη δικτύου, σήμα κινητού, χάρτης κάλυψης
  en: mobile coverage, network coverage, phone signal, dead zone, mobile signal, 5G coverage, ?reception
  es: cobertura móvil, cobertura de red, cobertura 5G, zona sin cobertura, mapa de cobertura
  et: mobiililevi, mobiilside katvus, ?levi, leviala
  fi: mobiiliverkon kuuluvuus, kuuluvuuskartta, verkon peitto, kuuluvuus, katvealue, kenttä puhelimessa, kuuluvuuden
  fr: couverture mobile, couverture réseau, zone blanche, carte de couverture, couverture 4G, couverture 5G
  ga: clúdach móibíleach, comhartha fóin
  hr: pokrivenost mobilnom mrežom, pokrivenost signalom, signal, karta pokrivenosti
  hu: mobillefedettség, hálózati lefedettség, térerő, nincs térerő, lefedettség
  it: copertura mobile, copertura di rete, copertura cellulare, copertura 5G, copertura 4G, assenza di segnale
  lt: mobiliojo ryšio aprėptis, ryšio aprėptis, ryšio zona, ryšio žemėlapis, blogas ryšys, ryšio aprėpčių
  lv: mobilo sakaru pārklājums, tīkla pārklājums, zona
  mt: kopertura mobbli, sinjal tal-mowbajl
  nl: mobiele dekking, netwerkdekking, mobiel bereik, bereik, geen bereik, 4G-dekking
  pl: zasięg sieci komórkowej, zasięg sieci, zasięg LTE, zasięg, brak zasięgu, mapa zasięgu
  pt: cobertura móvel, cobertura de rede, cobertura 5G, cobertura de telemóvel, zonas sem cobertura, ?cobertura
  ro: acoperire mobilă, acoperire de rețea, semnal mobil, ?semnal, semnal telefon, acoperire 5G, hartă acoperire
  sk: pokrytie mobilným signálom, mobilný signál, signál, mapa pokrytia, pokrytie
  sl: pokritost z mobilnim signalom, mobilni signal, signal, karta pokritosti, pokritost s signalom
  sv: mobiltäckning, täckningskarta, nättäckning, täckning, ingen täckning, dålig täckning
  see: mobile network, mobile mast, broadband coverage

mobile mast:
  bg: базова станция, мобилна антена, клетъчна кула, антени на оператори
  cs: základnová stanice, vysílač mobilní sítě, BTS, stožár
  da: mobilmast, basisstation, antennemast, mobilantenne, telemast
  de: Mobilfunkmast, Mobilfunkstandort, Basisstation, Funkmast, Handymast, Sendemast, Mobilfunkantenne, Sendemasten
  el: σταθμός βάσης, κεραία κινητής τηλεφωνίας, κεραίες κινητής
  en: mobile mast, cell tower, base station, phone mast, 5G mast, 5G antenna
  es: antena de telefonía, estación base, torre de telefonía, antena 5G, antenas móviles, repetidor
  et: mobiilimast, tugijaam, sidemast, mobiilimasti, sidemasti
  fi: tukiasema, matkapuhelinmasto, linkkitorni, mastot
  fr: antenne relais, station de base, pylône mobile, antenne 5G
  ga: crann fóin, bunstáisiún, crann cumarsáide, bunstáisiúin
  hr: bazna stanica, antenski stup, odašiljač mobitel
  hu: bázisállomás, mobiltorony, adótorony, mobiltornyok, átjátszó, antennatorony, adótornyok
  it: stazione radio base, antenna telefonica, ripetitore, antenne 5G, ripetitore telefonico
  lt: bazinė stotis, judriojo ryšio bokštas
  lv: bāzes stacija, mobilo sakaru masts
  mt: antenna tal-mowbajl, stazzjon bażi
  nl: zendmast, antenne-installatie, basisstation, gsm-mast, antennemast
  pl: stacja bazowa, maszt telefonii komórkowej, BTS, maszty, nadajnik komórkowy
  pt: antena de telecomunicações, estação base, torre de telecomunicações, antenas 5G, antena de telemóvel
  ro: stație de bază, antenă de telefonie, turn de telecomunicații, antene 5G, antenă GSM, turn GSM
  sk: základňová stanica, mobilný vysielač, BTS, stožiar
  sl: bazna postaja, antenski stolp, oddajnik mobilni
  sv: mobilmast, basstation, telemast, mobilmaster, mobilantenn, master
  see: mobile coverage, mobile network, electromagnetic field

radio spectrum:
  bg: радиочестотен спектър, радиочестоти, честоти
  cs: rádiové spektrum, kmitočtové spektrum, rádiové frekvence, frekvence, kmitočty
  da: radiofrekvenser, frekvensspektrum
  de: Funkfrequenzen, Frequenzspektrum, Frequenzvergabe
  el: ραδιοφάσμα, ραδιοσυχνότητες, συχνότητες, φάσμα
  en: radio spectrum, radio frequencies, frequency allocation, frequencies, frequency bands
  es: espectro radioeléctrico, radiofrecuencias, frecuencias de radio, ?frecuencias, bandas de frecuencia
  et: raadiosagedused, raadiospekter
  fi: radiotaajuudet, taajuudet, radiospektri
  fr: spectre radioélectrique, fréquences radio, attribution de fréquences, fréquences, ANFR, bandes de fréquences
  ga: speictream raidió, minicíochtaí raidió
  hr: radiofrekvencijski spektar, radijske frekvencije, frekvencije
  hu: rádióspektrum, rádiófrekvenciák, rádióspektrumok
  it: spettro radio, frequenze radio, bande di frequenza
  lt: radijo dažniai, radijo spektras
  lv: radiofrekvenču spektrs, radiofrekvences
  mt: spettru tar-radju, frekwenzi tar-radju
  nl: radiospectrum, radiofrequenties, frequentieruimte
  pl: widmo radiowe, częstotliwości radiowe, częstotliwości, pasmo
  pt: espetro radioelétrico, frequências de rádio, ?frequências, faixas de frequência, ?espectro
  ro: spectru radio, frecvențe radio, ?frecvențe, benzi de frecvență
  sk: rádiové spektrum, rádiové frekvencie, frekvencie
  sl: radijski spekter, radijske frekvence, frekvence
  sv: radiospektrum, radiofrekvenser, frekvenstilldelning
  see: mobile network, telecom regulator

roaming:
  bg: роуминг, интернет в чужбина
  cs: roaming, volání v zahraničí, data v zahraničí
  da: roaming
  de: Roaming
  el: περιαγωγή, roaming
  en: roaming, phone abroad, roaming charges, mobile abroad
  es: itinerancia, roaming, llamar al extranjero, internet en el extranjero
  et: rändlus, roaming, rändlused
  fi: verkkovierailu, roaming
  fr: itinérance, roaming, frais d'itinérance, téléphone à l'étranger
  ga: fánaíocht, roaming, fánaíochta
  hr: roaming, internet u inozemstvu
  hu: roaming, barangolás
  it: roaming, telefonare all'estero, internet all'estero
  lt: tarptinklinis ryšys, roaming
  lv: viesabonēšana, roaming
  mt: roaming
  nl: roaming
  pl: roaming, internet za granicą, telefon za granicą
  pt: itinerância, roaming, ligar do estrangeiro, internet no estrangeiro
  ro: roaming, telefon în străinătate, internet în străinătate
  sk: roaming, volanie v zahraničí, dáta v zahraničí
  sl: gostovanje v tujini, roaming, internet v tujini, telefon v tujini
  sv: roaming
  see: mobile tariff, mobile network

SIM card:
  bg: SIM карта, eSIM, СИМ карта, SIM карти, предплатена карта, SIM
  cs: SIM karta, eSIM, SIMka, SIM
  da: SIM-kort, eSIM, simkort, sim
  de: SIM-Karte, eSIM, SIM
  el: κάρτα SIM, eSIM, SIM
  en: SIM card, eSIM, SIM, prepaid SIM
  es: tarjeta SIM, eSIM, SIM, tarjeta prepago móvil
  et: SIM-kaart, eSIM
  fi: SIM-kortti, eSIM, SIM, simmikortti
  fr: carte SIM, eSIM, carte prépayée
  ga: cárta SIM, eSIM
  hr: SIM kartica, eSIM, SIM, prepaid kartica
  hu: SIM-kártya, eSIM, szimkártya, SIM
  it: scheda SIM, eSIM, SIM, carta SIM, SIM prepagata, schede telefoniche
  lt: SIM kortelė, eSIM
  lv: SIM karte, eSIM
  mt: SIM card, eSIM
  nl: simkaart, eSIM, sim
  pl: karta SIM, eSIM, SIM, starter
  pt: cartão SIM, eSIM, cartões SIM, chip de celular, ?SIM
  ro: cartelă SIM, eSIM, SIM, cartele SIM, cartelă prepay, cartelă, cartele
  sk: SIM karta, eSIM, SIMka, SIM
  sl: kartica SIM, eSIM, SIM, SIM kartica, predplačniška kartica
  sv: SIM-kort, eSIM, simkort, sim
  see: mobile tariff, smartphone

mobile tariff:
  bg: мобилен план, абонаментен план за телефон, мобилни данни, абонамент за телефон, тарифен план, неограничени минути, мобилни планове
  cs: mobilní tarif, datový tarif, mobilní data, paušál, volání neomezeně, předplacená karta
  da: mobilabonnement, mobildata, taletidskort, billigt mobilabonnement
  de: Mobilfunktarif, Handytarif, Handyvertrag, mobile Daten, Mobilfunkvertrag, Allnet-Flat
  el: πρόγραμμα κινητής, δεδομένα κινητής, κάρτα κινητού, καρτοκινητό, συμβόλαιο κινητού
  en: mobile tariff, phone plan, mobile data, data plan, phone contract, mobile contract, mobile phone plan
  es: tarifa móvil, tarifa de datos, datos móviles, plan de datos
  et: mobiilipakett, mobiilne andmeside, andmepakett, kõnekaart, mobiilne internet, kõnekaardi
  fi: matkapuhelinliittymä, puhelinliittymä, mobiilidata, liittymä, kännykkäliittymä, prepaid-liittymä
  fr: forfait mobile, forfait téléphonique, données mobiles, forfaits mobiles, abonnement mobile, abonnement téléphonique
  ga: plean fóin, plean sonraí, sonraí móibíleacha
  hr: mobilna tarifa, mobilni podaci, podatkovni paket, tarifa za mobitel, pretplata za mobitel, neograničeni internet
  hu: mobiltarifa, mobil-előfizetés, mobilinternet, feltöltőkártya, mobilcsomag, telefon-előfizetés, mobilinternetek
  it: tariffa mobile, piano telefonico, dati mobili, offerte telefoniche, offerte mobile, tariffa telefonica
  lt: mobiliojo ryšio planas, mobilusis internetas, mobilieji duomenys, išankstinio mokėjimo kortelė, Pildyk, mobilus internetas
  lv: mobilo sakaru tarifs, mobilie dati, mobilais internets, priekšapmaksas karte, tarifu plāni, mobilais tarifs, Zelta zivtiņa
  mt: pjan tal-mowbajl, data mobbli, top-up, pjan tal-mobile, prepaid mobile
  nl: mobiel abonnement, telefoonabonnement, mobiele data, sim only, gsm-abonnement, belbundel
  pl: abonament telefoniczny, taryfa komórkowa, internet mobilny, abonament komórkowy, telefon na kartę, telefon na abonament
  pt: tarifário móvel, dados móveis, plano de telemóvel, tarifário de telemóvel, pacotes de telemóvel
  ro: abonament de telefonie mobilă, date mobile, tarif mobil, abonamente telefon, abonamente mobile, ofertă telefonie
  sk: mobilný paušál, mobilné dáta, dátový balík, paušál na mobil, predplatená karta, mobilná tarifa
  sl: mobilni paket, mobilni podatki, naročnina za telefon, paket za telefon, neomejeni klici
  sv: mobilabonnemang, mobildata, surfpott, kontantkort, mobilsurf
  see: mobile network, SIM card, price comparison

smartphone:
  bg: смартфон, мобилен телефон, таблет, мобилни телефони, GSM апарат, iPhone
  cs: chytrý telefon, mobilní telefon, tablet, mobil, smartphone, iPhone
  da: smartphone, mobiltelefon, tablet, mobil, iPhone
  de: Smartphone, Handy, Mobiltelefon, Tablet, iPhone, Handys
  el: έξυπνο κινητό, κινητό τηλέφωνο, smartphone, τάμπλετ, κινητό, iPhone, tablet
  en: smartphone, mobile phone, cell phone, tablet, ?phone, iPhone, Android
  es: teléfono móvil, smartphone, teléfono inteligente, tableta, iPhone, Android, móvil
  et: nutitelefon, mobiiltelefon, tahvelarvuti, mobiil, iPhone, tahvel, mobiili
  fi: älypuhelin, matkapuhelin, kännykkä, tabletti, iPhone, mobiililaite, älypuhelimen
  fr: smartphone, téléphone mobile, téléphone portable, tablette, iPhone, Android, ?mobile
  ga: fón cliste, fón póca, táibléad, fón, fóin
  hr: pametni telefon, mobitel, tablet, smartphone, iPhone
  hu: okostelefon, mobiltelefon, táblagép, mobil, iPhone, mobiltelefonok, tablet
  it: smartphone, cellulare, telefono cellulare, tablet, cellulari, telefonino, iPhone
  lt: išmanusis telefonas, mobilusis telefonas, planšetė, mobilieji telefonai, išmanieji telefonai, iPhone, planšetinis kompiuteris
  lv: viedtālrunis, mobilais tālrunis, planšetdators, mobilais telefons, iPhone, planšete, planšešu
  mt: smartphone, mowbajl, tablet, mobile, mowbajls, iPhone, smartphones
  nl: smartphone, mobiele telefoon, gsm, tablet, mobieltje, iPhone, gsm's
  pl: smartfon, telefon komórkowy, tablet, iPhone
  pt: smartphone, telemóvel, tablet, telemóveis, celular, iPhone, Android
  ro: smartphone, telefon mobil, tabletă digitală, ?tabletă, telefoane mobile, celular, iPhone
  sk: smartfón, mobilný telefón, tablet, mobil, smartphone, iPhone
  sl: pametni telefon, mobilni telefon, tablični računalnik, mobitel, smartphone, iPhone, tablica
  sv: smartphone, mobiltelefon, smarttelefon, surfplatta, mobil, iPhone
  see: mobile app, mobile device management, telephone

telephone:
  bg: телефон, стационарен телефон, телефония, обаждам се, телефонен, телефонни
  cs: telefon, pevná linka, telefonie, telefonní, volat, telefonovat, pevných linek
  da: telefon, fastnettelefon, telefoni, ringe, telefonopkald, fastnet
  de: Telefon, Festnetz, Telefonie, Anruf, Festnetztelefon
  el: τηλέφωνο, σταθερή τηλεφωνία, τηλεφωνία, τηλεφωνικός
  en: telephone, landline, fixed line, telephony, phone call, landline phone, call
  es: teléfono, teléfono fijo, telefonía, llamar por teléfono, ?llamada
  et: telefon, lauatelefon, telefoniside, helistamine, telefonikõne, helistamise
  fi: puhelin, lankapuhelin, puheliikenne, puhelu, soittaa, puhelimet, lankapuhelimet
  fr: téléphone, ligne fixe, téléphonie, appel téléphonique, téléphone fixe
  ga: teileafón, líne talún, teileafónaíocht, guthán, gutháin, glao teileafóin, teileafónaíochta
  hr: telefon, fiksna linija, telefonija, zvati, nazvati, telefonski, fiksni telefon
  hu: telefon, vezetékes telefon, telefónia, telefonálni, hívás, felhívni, telefonhívás
  it: telefono, telefono fisso, telefonia, ?chiamata
  lt: telefonas, fiksuotasis telefonas, telefonija, skambinti, skambutis, skambučio
  lv: tālrunis, fiksētais tālrunis, telefonija, telefons, zvanīt, zvans
  mt: telefown, linja fissa, telefonija, telefon, telefons, ċempel, telefonata
  nl: telefoon, vaste lijn, telefonie, bellen, telefoneren, vaste telefoon
  pl: telefon, telefon stacjonarny, telefonia, dzwonić, telefoniczny, telefon domowy
  pt: telefone, telefone fixo, telefonia, ?chamada
  ro: telefon, telefon fix, telefonie, telefoane, ?apel, ?apeluri, ?sun
  sk: telefón, pevná linka, telefónia, volať, telefonovať, telefónny, pevných liniek
  sl: telefon, stacionarni telefon, telefonija, klicati, telefonski, stacionarni
  sv: telefon, fast telefoni, telefoni, ringa, samtal, telefonsamtal, fast telefon
  see: internet telephony, telephone number, smartphone

telephone number:
  bg: телефонен номер, телефонен указател, телефонни номера, номер на телефон, код за избиране, телефонни кодове
  cs: telefonní číslo, telefonní seznam, telefonní čísla, číslo telefonu, telefonní kontakt, předvolba, telefonních čísel
  da: telefonnummer, telefonbog, nummerportering, telefonnumre, mobilnummer, ?nummer, nummeroplysning
  de: Telefonnummer, Telefonbuch, Rufnummer, Vorwahl, Handynummer, ?Nummer
  el: αριθμός τηλεφώνου, τηλεφωνικός κατάλογος
  en: telephone number, phone number, phone directory, area code, telephone directory, dialling code, phone book
  es: número de teléfono, guía telefónica, prefijo telefónico, ?prefijo, listín telefónico
  et: telefoninumber, telefoniraamat, telefoninumbrid, numbri otsing, telefoniraamatu
  fi: puhelinnumero, puhelinluettelo, suuntanumero, numerotiedustelu, numeropalvelu
  fr: numéro de téléphone, annuaire téléphonique, indicatif téléphonique, numéros de téléphone, annuaire inversé, ?numéro
  ga: uimhir theileafóin, eolaí teileafóin, uimhir fóin, uimhreacha teileafóin
  hr: telefonski broj, telefonski imenik, pozivni broj, broj telefona, broj mobitela
  hu: telefonszám, telefonkönyv, körzetszám, telefonszámok, tudakozó, mobilszám, körzetszámok
  it: numero di telefono, elenco telefonico, prefisso telefonico, ?numero, ?prefisso
  lt: telefono numeris, telefonų knyga, telefonų numeriai, kieno numeris
  lv: tālruņa numurs, telefona numurs, tālruņu katalogs, kam pieder numurs
  mt: numru tat-telefon, direttorju tat-telefon, numru tat-telefown, numru tal-mowbajl
  nl: telefoonnummer, telefoonboek, netnummer, ?nummer, mobiel nummer
  pl: numer telefonu, książka telefoniczna, numer kierunkowy, ?numer, telefon kontaktowy, książek telefonicznych
  pt: número de telefone, lista telefónica, indicativo telefónico, número de telemóvel
  ro: număr de telefon, carte de telefon, prefix telefonic, numere de telefon, ?prefix, agendă telefonică
  sk: telefónne číslo, telefónny zoznam, číslo telefónu, predvoľba, telefónny kontakt, telefónnych čísiel, predvolieb
  sl: telefonska številka, telefonski imenik, številka telefona, klicna koda
  sv: telefonnummer, telefonkatalog, riktnummer, telefonnumret, mobilnummer, ?nummer, nummerupplysning
  see: telephone

internet telephony:
  bg: интернет телефония, VoIP, обаждания през интернет
  cs: internetová telefonie, VoIP, volání přes internet
  da: IP-telefoni, VoIP
  de: IP-Telefonie, Internettelefonie, VoIP, SIP
  el: τηλεφωνία μέσω διαδικτύου, VoIP, τηλεφωνία VoIP
  en: internet telephony, VoIP, SIP, IP phone, IP telephony, cloud telephony
  es: telefonía IP, VoIP, telefonía por internet, telefonía en la nube, SIP
  et: internetitelefon, VoIP, IP-telefon
  fi: nettipuhelu, VoIP, IP-puhelu
  fr: téléphonie IP, VoIP, téléphonie sur internet, téléphonie cloud, softphone, SIP
  ga: teileafónaíocht idirlín, VoIP
  hr: internetska telefonija, VoIP, IP telefonija, pozivi preko interneta
  hu: internettelefon, VoIP, IP-telefónia
  it: telefonia IP, VoIP, telefonia via internet, telefonia cloud, telefono via internet
  lt: interneto telefonija, VoIP, IP telefonija
  lv: interneta telefonija, VoIP, IP telefonija
  mt: telefonija bl-internet, VoIP
  nl: internettelefonie, VoIP, IP-telefonie
  pl: telefonia internetowa, VoIP, telefonia IP, rozmowy przez internet
  pt: telefonia IP, VoIP, chamadas pela internet, telefone pela internet, SIP
  ro: telefonie prin internet, VoIP, telefonie IP
  sk: internetová telefónia, VoIP, IP telefónia, volanie cez internet
  sl: internetna telefonija, VoIP, IP-telefonija, klici prek interneta
  sv: IP-telefoni, VoIP, internettelefoni
  see: telephone system, telephone, video conferencing

telephone system:
  bg: телефонна централа, облачна централа
  cs: telefonní ústředna, virtuální ústředna, PBX, ústředna, telefonních ústředen, virtuálních ústředen, ústředen
  da: telefoncentral, omstilling, telefonsystem
  de: Telefonanlage, Cloud-Telefonanlage, TK-Anlage, PBX
  el: τηλεφωνικό κέντρο επιχείρησης, τηλεφωνική εγκατάσταση, PBX
  en: telephone system, PBX, cloud PBX, switchboard, phone system, office phone system
  es: centralita telefónica, centralita virtual, PBX, centralita, centralita IP
  et: telefonikeskjaam, pilvekeskjaam, PBX
  fi: puhelinvaihde, puhelinjärjestelmä, pilvivaihde, puhelinvaihteen, pilvivaihteen
  fr: standard téléphonique, autocommutateur, PABX, IPBX, PBX, central téléphonique
  ga: córas teileafóin, malartán teileafóin, PBX
  hr: telefonska centrala, virtualna centrala, PBX
  hu: telefonközpont, virtuális telefonközpont, PBX, telefonközpontok
  it: centralino telefonico, centralino virtuale, PBX, centralino VoIP, centralino, centralini
  lt: įstaigos telefonų stotis, virtuali telefonų stotis, PBX
  lv: telefona centrāle, virtuālā telefona centrāle, PBX
  mt: sistema tat-telefon, switchboard, PBX
  nl: telefooncentrale, cloudtelefonie, telefoonsysteem
  pl: centrala telefoniczna, wirtualna centralka, PBX, centralka, centralka telefoniczna, centralek, centralek telefonicznych
  pt: central telefónica, central virtual, PBX, centrais telefónicas, central IP
  ro: centrală telefonică, centrală virtuală, PBX, centrală VoIP
  sk: telefónna ústredňa, virtuálna ústredňa, PBX, ústredňa
  sl: telefonska centrala, virtualna telefonska centrala, PBX, hišna centrala
  sv: telefonväxel, molnväxel, företagsväxel, växel, företagstelefoni, växeltelefoni
  see: internet telephony, call centre

text message:
  bg: SMS, текстово съобщение, кратко съобщение, SMS-и, есемес, съобщение, съобщения
  cs: SMS, textová zpráva, SMS brána, esemeska, SMSky, hromadné SMS, esemesek
  da: SMS, sms-besked, tekstbesked, sende sms, sms-tjeneste, sms'er
  de: SMS, Kurznachricht, SMS-Versand, SMS-Gateway, Textnachricht, SMS versenden
  el: SMS, γραπτό μήνυμα, σύντομο μήνυμα, μηνύματα SMS, μαζικά SMS
  en: text message, SMS, SMS gateway, send SMS
  es: SMS, mensaje de texto, enviar SMS, ?mensaje
  et: SMS, tekstisõnum, lühisõnum, tekstsõnum
  fi: tekstiviesti, SMS, tekstarit, tekstiviestit, tekstiviestipalvelu
  fr: SMS, texto, envoi de SMS, textos, SMS pro, message texte
  ga: téacsteachtaireacht, SMS, téacsanna, téacs fóin
  hr: SMS, tekstualna poruka, SMS poruka, SMS-ovi, poruka, slanje SMS
  hu: SMS, szöveges üzenet, SMS-küldés, sms-ek, SMS-t küldeni
  it: sms, messaggio di testo, invio SMS, ?messaggi, messaggino, messaggio SMS
  lt: SMS, trumpoji žinutė, tekstinė žinutė, ?žinutė, ?žinučių
  lv: SMS, īsziņa
  mt: SMS, messaġġ testwali, messaġġ
  nl: sms, tekstbericht, sms-dienst, sms'en, sms-bericht, sms versturen
  pl: SMS, wiadomość tekstowa, bramka SMS, SMS-y, esemes, wysyłka SMS, wiadomości SMS
  pt: SMS, mensagem de texto, mensagens de texto, enviar SMS, ?mensagem
  ro: SMS, mesaj text, trimit SMS, SMS-uri, ?mesaj
  sk: SMS, textová správa, esemeska, SMSka, hromadné SMS, esemesiek
  sl: SMS, kratko sporočilo, besedilno sporočilo, SMS-i, sporočila SMS, SMS sporočilo
  sv: sms, textmeddelande, skicka sms, sms-tjänst, sms-utskick
  see: instant messaging, push notification

push notification:
  bg: push известие, известия на телефона
  cs: push notifikace, upozornění na mobil, notifikace do mobilu
  da: pushbesked, pushnotifikation
  de: Push-Benachrichtigung, Benachrichtigungsdienst
  el: ειδοποίηση push, υπηρεσία ειδοποιήσεων
  en: notification service, ?notifications, push notifications, push messages
  es: notificación push, servicio de notificaciones, notificaciones push
  et: tõuketeade, teavitusteenus, tõuketeated, teavitusteenused
  fi: push-ilmoitus, ilmoituspalvelu, push-ilmoituksen
  fr: notification push, service de notification, alerte push
  ga: fógra brú, seirbhís fógraí
  hr: push obavijest, usluga obavijesti
  hu: push értesítés, értesítési szolgáltatás
  it: notifica push, servizio di notifica
  lt: tiesioginis pranešimas, pranešimų paslauga
  lv: pašpiegādes paziņojums, paziņojumu pakalpojums
  mt: notifika push, servizz ta' notifika
  nl: pushmelding, pushbericht, notificatiedienst
  pl: powiadomienie push, usługa powiadomień, push
  pt: notificação push, serviço de notificações, notificações push
  ro: notificare push, serviciu de notificări, notificări push
  sk: push notifikácia, notifikačná služba, notifikačných služieb
  sl: potisno obvestilo, storitev obveščanja
  sv: pushnotis, pushmeddelande, aviseringstjänst
  see: text message, mobile app, alert notification

fax:
  bg: факс
  cs: fax
  da: fax, telefax
  de: Fax, Telefax, Faxserver
  el: φαξ, τηλεομοιοτυπία
  en: fax, online fax
  es: fax
  et: faks
  fi: faksi
  fr: fax, télécopie, télécopieur
  ga: facs
  hr: ?faks, telefaks
  hu: fax, telefax, faxolni
  it: fax
  lt: faksas
  lv: fakss
  mt: fax, feks
  nl: fax, faxdienst
  pl: faks, telefaks
  pt: fax, telecópia
  ro: fax
  sk: fax
  sl: ?faks, telefaks
  sv: fax, telefax
  see: telephone, email

video conferencing:
  bg: видеоконференция, онлайн среща, видеоразговор, Zoom, видео разговор
  cs: videokonference, online schůzka, videohovor, Zoom, videokonferenční, online porada
  da: videokonference, videomøde, onlinemøde, Zoom, videoopkald, virtuelt møde
  de: Videokonferenz, Online-Meeting, Webkonferenz, Zoom, Videocall, Videoanruf, Jitsi
  el: τηλεδιάσκεψη, βιντεοδιάσκεψη, διαδικτυακή συνάντηση, Zoom, βιντεοκλήση
  en: video conferencing, video conference, online meeting, video call, ?Zoom, ?Teams, videoconference
  es: videoconferencia, reunión en línea, videollamada, ?Zoom, ?Teams, reunión online
  et: videokonverents, veebikoosolek, videokõne, videokoosolek, Zoom, veebikohtumine, veebikohtumise
  fi: videoneuvottelu, verkkokokous, videopuhelu, etäkokous, Zoom, videokokous, verkkokokouksen
  fr: visioconférence, visio, réunion en ligne, appel vidéo, ?Zoom, ?Teams, vidéoconférence
  ga: físchomhdháil, cruinniú ar líne, físghlao, Zoom, físghlaonna, físchomhdhálacha, físchomhdhála
  hr: videokonferencija, online sastanak, videopoziv, Zoom, video konferencija, online sastanci
  hu: videokonferencia, online értekezlet, videohívás, Zoom, online meeting, videokonferenciák, online megbeszélés
  it: videoconferenza, riunione online, videochiamata, ?Zoom, ?Teams, videocall
  lt: vaizdo konferencija, nuotolinis susitikimas, vaizdo skambutis, video skambutis, Zoom, vaizdo skambučiai, video konferencija
  lv: videokonference, tiešsaistes sanāksme, videozvans, Zoom, tiešsaistes tikšanās
  mt: vidjokonferenza, laqgħa onlajn, Zoom, video call
  nl: videovergaderen, videoconferentie, online vergadering, videobellen, Zoom, videogesprek, videocall
  pl: wideokonferencja, spotkanie online, wideorozmowa, Zoom, rozmowa wideo
  pt: videoconferência, reunião online, videochamada, ?Zoom, ?Teams, reuniões online
  ro: videoconferință, ședință online, apel video, ?Zoom, ?Teams, apeluri video
  sk: videokonferencia, online stretnutie, videohovor, Zoom, online porada
  sl: videokonferenca, spletni sestanek, videoklic, Zoom, sestanek na daljavo
  sv: videokonferens, videomöte, digitalt möte, webbmöte, Zoom, videosamtal, onlinemöte
  see: webinar, collaboration software, instant messaging

webinar:
  bg: уебинар, онлайн семинар, webinar
  cs: webinář, online seminář
  da: webinar, onlinekursus live
  de: Webinar, Online-Seminar
  el: διαδικτυακό σεμινάριο, webinar
  en: webinar, online seminar, web conference, online event
  es: webinar, seminario web, seminario en línea, webinars, seminario online, webinario
  et: veebiseminar, webinar
  fi: webinaari, verkkoseminaari, nettiseminaari
  fr: webinaire, séminaire en ligne, webinar, conférence en ligne
  ga: seimineár gréasáin, webinar, seimineáir ghréasáin
  hr: webinar, internetski seminar, online predavanje
  hu: webinárium, online szeminárium, webinár, webináriumok
  it: webinar, seminario online, conferenza online
  lt: internetinis seminaras, vebinaras, webinaras
  lv: vebinārs, tiešsaistes seminārs
  mt: webinar, seminar onlajn, webinars
  nl: webinar, online seminar
  pl: webinar, webinarium, seminarium internetowe, szkolenie online
  pt: webinar, seminário online, webinars, webinário
  ro: webinar, seminar online, webinare
  sk: webinár, online seminár
  sl: spletni seminar, webinar, webinarji, webinar online, spletno predavanje
  sv: webbinarium, webbseminarium, webinar, webinarium, onlineseminarium
  see: video conferencing, course

video streaming:
  bg: видео стрийминг, предаване на живо, излъчване на живо, стрийминг, стрийм, livestream
  cs: streamování videa, živé vysílání, přímý přenos, stream, streaming, živě, live stream
  da: videostreaming, livestreaming, direkte udsendelse, livestream, streaming, streame live
  de: Video-Streaming, Livestream, Live-Übertragung, Streaming, Stream
  el: ζωντανή μετάδοση, ροή βίντεο, live streaming, λάιβ μετάδοση
  en: video streaming, live stream, webcast, livestream, ?stream, live broadcast
  es: streaming de vídeo, retransmisión en directo, emisión en directo, ?directo, retransmisión, streaming en vivo, transmisión en vivo
  et: video voogedastus, otseülekanne, otseülekanded, live, striimimine, striim, otseülekande
  fi: videon suoratoisto, suora lähetys, livelähetys, striimaus, livestream, striimi, striimata
  fr: diffusion vidéo en continu, diffusion en direct, retransmission en direct, ?live, livestream, diffusion en ligne, stream
  ga: físsruthú, craoladh beo, beo, físsruthaithe
  hr: strujanje videozapisa, prijenos uživo, livestream, streaming, stream, uživo
  hu: videostreaming, élő közvetítés, stream, élő adás, livestream
  it: streaming video, diretta streaming, trasmissione in diretta, ?diretta, live streaming, diretta video, trasmettere in diretta
  lt: vaizdo srautinis siuntimas, tiesioginė transliacija, tiesioginė transliacija internetu, gyva transliacija, live
  lv: video straumēšana, tiešraide, live, tiešraižu
  mt: video streaming, xandir dirett, live stream, xandir dirett onlajn
  nl: videostreaming, livestream, live-uitzending, streaming
  pl: transmisja na żywo, streaming wideo, transmisja wideo, live, transmisja, stream
  pt: transmissão de vídeo, transmissão em direto, ?direto, livestream, transmissão ao vivo
  ro: streaming video, transmisiune în direct, ?live, transmisiune live, transmisie live
  sk: streamovanie videa, živé vysielanie, priamy prenos, stream, streaming, naživo, live stream
  sl: pretakanje videa, prenos v živo, livestream, streaming, prenos tekme, v živo
  sv: videoströmning, livesändning, direktsändning, livestream, streaming
  see: content delivery network, streaming service, webcam

instant messaging:
  bg: чат, незабавни съобщения, месинджър, WhatsApp, Viber, Вайбър, Messenger
  cs: chat, rychlé zprávy, messenger, WhatsApp, četování
  da: chat, lynbeskeder, beskedtjeneste, WhatsApp, Signal, Messenger, beskeder
  de: Messenger, Chat, Sofortnachrichten, Instant Messaging, WhatsApp, ?Signal, Nachrichten senden
  el: άμεσα μηνύματα, συνομιλία, chat, μηνύματα, WhatsApp, Viber
  en: instant messaging, chat, messenger, messaging app, WhatsApp, Telegram, ?messaging
  es: mensajería instantánea, chat, WhatsApp, Telegram, chat de empresa
  et: kiirsuhtlus, sõnumirakendus, vestlusrakendus, WhatsApp, chat, jututuba, Messenger
  fi: pikaviestin, pikaviestintä, chat, WhatsApp, Signal, viestisovellus, chattailu
  fr: messagerie instantanée, tchat, chat d'entreprise, WhatsApp, messagerie, chat en ligne, Tchap
  ga: teachtaireacht mheandrach, comhrá ar líne, WhatsApp, teachtaireachtaí, comhrá
  hr: razmjena trenutačnih poruka, chat, dopisivanje, WhatsApp, Messenger, Viber
  hu: azonnali üzenetküldés, csevegés, chat, WhatsApp, Viber, Messenger, üzenetküldő
  it: messaggistica istantanea, chat, WhatsApp, Telegram, messaggistica, chat aziendale
  lt: tikralaikiai pranešimai, pokalbių programa, pokalbiai internetu, WhatsApp, Messenger, čatas, ?žinutės
  lv: tūlītējā ziņojumapmaiņa, tērzēšana, čats, WhatsApp, ziņapmaiņa, tērzēt
  mt: messaġġi istantanji, chat, WhatsApp, Messenger
  nl: instant messaging, chatten, berichtendienst, WhatsApp, ?Signal, berichten sturen, chatapp
  pl: komunikator internetowy, czat, komunikator, WhatsApp, Messenger, Signal
  pt: mensagens instantâneas, chat, WhatsApp, Telegram, ?mensagens, chat empresarial, bate-papo
  ro: mesagerie instantanee, chat, WhatsApp, Telegram, mesagerie, chat firmă
  sk: okamžité správy, čet, chat, WhatsApp, Messenger, četovanie
  sl: neposredno sporočanje, klepet, klepetalnik, WhatsApp, Messenger, Viber, chat
  sv: snabbmeddelanden, chatt, meddelandeapp, WhatsApp, Signal, chat, meddelandetjänst
  see: video conferencing, secure messaging, text message

online forum:
  bg: онлайн форум, дискусионен форум, форум, дискусия
  cs: internetové fórum, diskusní fórum, fórum, diskuse
  da: online forum, debatforum, forum, fora, diskussionsforum
  de: Online-Forum, Diskussionsforum, Community, Forum, Foren
  el: διαδικτυακό φόρουμ, φόρουμ συζητήσεων, φόρουμ, forum
  en: online forum, discussion forum, message board, ?forum, online community, community forum
  es: foro en línea, foro de discusión, foro, foro online, comunidad online
  et: internetifoorum, foorum
  fi: keskustelupalsta, keskustelufoorumi, verkkofoorumi, foorumi, keskustelupalstat
  fr: forum en ligne, forum de discussion, forums, communauté en ligne
  ga: fóram ar líne, fóram plé
  hr: internetski forum, forum za raspravu, forum, rasprava
  hu: internetes fórum, vitafórum, fórum, fórumok, vitafórumok
  it: forum online, forum di discussione, forum, comunità online, community
  lt: interneto forumas, diskusijų forumas, forumas
  lv: interneta forums, diskusiju forums, forums internetā
  mt: forum onlajn, forum ta' diskussjoni
  nl: online forum, discussieforum, forum, fora
  pl: forum internetowe, forum dyskusyjne, forum, fora, grupa dyskusyjna
  pt: fórum online, fórum de discussão, fórum, fóruns, comunidade online
  ro: forum online, forum de discuții, forumuri, ?forum, comunitate online
  sk: internetové fórum, diskusné fórum, fórum, diskusia, diskusií
  sl: spletni forum, razpravni forum, forum, debata
  sv: nätforum, diskussionsforum, forum, community
  see: social media, instant messaging

email:
  bg: електронна поща, имейл, мейл, email, e-mail
  cs: e-mail, elektronická pošta, mail, email, mejl, emailový
  da: e-mail, elektronisk post, mail, email, e-post
  de: E-Mail, Mail, elektronische Post, Email
  el: ηλεκτρονικό ταχυδρομείο, email, ηλεκτρονική αλληλογραφία, e-mail, μέιλ, ηλεκτρονική διεύθυνση
  en: email, e-mail, electronic mail, webmail, ?mail, inbox
  es: correo electrónico, email, correo web, ?correo, e-mail
  et: e-post, e-kiri, meil, e-mail, e-posti, e-kirjad, meiliaadress
  fi: sähköposti, sähköpostiviesti, meili, sähköpostit, email, s-posti, sposti
  fr: courrier électronique, e-mail, courriel, messagerie électronique, mail, email
  ga: ríomhphost, r-phost, ríomhphoist, email, r-phoist
  hr: e-pošta, elektronička pošta, e-mail, email, mail, mejl
  hu: e-mail, elektronikus levél, villámposta, mail, levelezés, email
  it: posta elettronica, email, e-mail, indirizzo di posta
  lt: elektroninis paštas, el. paštas, e. laiškas, elektroninis laiškas, el. laiškas, email
  lv: e-pasts, elektroniskais pasts, epasts, e-pasta vēstule, meils
  mt: email, posta elettronika, e-mail, imejl, indirizz elettroniku, emails
  nl: e-mail, elektronische post, webmail, mail, email
  pl: poczta elektroniczna, e-mail, mejl, email, maile, poczta e-mail
  pt: correio eletrónico, e-mail, email, emails, correio electrónico, caixa de entrada
  ro: e-mail, poștă electronică, email, mail, mailuri, e-mailuri, adresă mail
  sk: e-mail, elektronická pošta, mail, email, mejl, emailový
  sl: e-pošta, elektronska pošta, mail, email, e-mail, mejl
  sv: e-post, mejl, elektronisk post, mail, epost, e-mail
  see: email hosting, newsletter, email security

email hosting:
  bg: пощенска кутия, мейл сървър, хостинг на електронна поща, фирмена поща, Outlook, поща за фирма
  cs: e-mailová schránka, poštovní server, e-mailhosting, firemní e-mail, mailbox, Outlook, mailová schránka
  da: mailboks, mailserver, e-mailhosting, Exchange, e-mailkonto, mailkonto
  de: E-Mail-Hosting, Postfach, Mailserver, E-Mail-Postfach, Mailprovider, Exchange, E-Mail-Anbieter
  el: γραμματοκιβώτιο, διακομιστής αλληλογραφίας, φιλοξενία email, εταιρικό email, email server
  en: email hosting, mail server, business email, email account, professional email, email provider, mailbox hosting
  es: buzón de correo, servidor de correo, alojamiento de correo, correo corporativo, correo de empresa, correo profesional
  et: meiliserver, e-posti majutus, e-postkast, ?postkast, firma e-post, postiserver
  fi: sähköpostipalvelin, sähköpostilaatikko, sähköpostipalvelu, Exchange, sähköpostitili, sähköpostipalvelimen
  fr: hébergement de messagerie, serveur de messagerie, boîte mail, mail pro, adresse mail pro, messagerie professionnelle, hébergement mail
  ga: bosca ríomhphoist, freastalaí ríomhphoist, óstáil ríomhphoist
  hr: poslužitelj e-pošte, sandučić e-pošte, hosting e-pošte, Outlook, poslovni mail, mail hosting, mailbox
  hu: levelezőszerver, levelezőfiók, levelezési szolgáltatás, postafiók, Exchange, e-mail-fiók, levelezőrendszer
  it: casella di posta, server di posta, hosting email, email aziendale, casella email, mail aziendale
  lt: pašto serveris, el. pašto dėžutė, el. pašto priegloba, įmonės el. paštas, pašto dėžutė, pašto dėžučių
  lv: e-pasta serveris, e-pasta kastīte, e-pasta mitināšana, uzņēmuma e-pasts
  mt: server tal-email, kaxxa tal-email
  nl: e-mailhosting, mailserver, mailbox, Exchange, e-mailprovider, postvak
  pl: serwer poczty, skrzynka pocztowa, poczta firmowa, skrzynka mailowa, hosting poczty, Outlook, poczta dla firmy
  pt: servidor de correio, caixa de correio eletrónico, alojamento de e-mail, email profissional, email empresarial, caixa de correio
  ro: server de e-mail, căsuță de e-mail, găzduire e-mail, email firmă, mail firmă, adresă de mail firmă, căsuță poștală
  sk: poštový server, e-mailová schránka, mailhosting, firemný e-mail, mailbox, Outlook, mailová schránka
  sl: poštni strežnik, e-poštni predal, gostovanje e-pošte, poštni predal, Outlook, e-pošta za podjetje, službeni mail
  sv: e-postserver, e-posttjänst, e-postlåda, mailserver, Exchange, e-postkonto, mejlserver
  see: email, web hosting, collaboration software

newsletter:
  bg: информационен бюлетин, имейл бюлетин, бюлетин по имейл, нюзлетър, newsletter, бюлетин
  cs: newsletter, zpravodaj e-mailem, hromadné e-maily, mailing, rozesílka
  da: nyhedsbrev, nyhedsbreve, Mailchimp, mailingliste, e-mailmarkedsføring
  de: Newsletter, Rundbrief, Mailingliste, E-Mail-Marketing, Rundmail, Mailchimp
  el: ενημερωτικό δελτίο, newsletter, λίστα αλληλογραφίας, ενημερωτικά δελτία
  en: newsletter, mailing list, email marketing, bulk email, subscribe newsletter
  es: boletín informativo, boletín electrónico, lista de correo, ?boletín, newsletter, boletín de noticias, suscribirse al boletín
  et: uudiskiri, infokiri, postiloend, uudiskirjad, meililist, infokirja, meililisti
  fi: uutiskirje, postituslista, sähköpostimarkkinointi, Mailchimp, sähköpostilista, sähköpostimarkkinoinnin
  fr: lettre d'information, newsletter, infolettre, liste de diffusion, newsletters, abonnement newsletter
  ga: nuachtlitir, liosta postála, nuachtlitreacha
  hr: newsletter, bilten e-poštom, mailing lista, bilten, mailing
  hu: hírlevél, levelezőlista, hírlevelek, hírlevélküldő, Mailchimp
  it: newsletter, mailing list, bollettino informativo, bollettino, iscrizione newsletter
  lt: naujienlaiškis, adresatų sąrašas
  lv: jaunumu vēstule, biļetens e-pastā, adresātu saraksts
  mt: newsletter, bullettin bl-email, mailing list, newsletters
  nl: nieuwsbrief, mailinglijst, e-mailmarketing, nieuwsbrieven, mailing, Mailchimp
  pl: newsletter, biuletyn e-mail, lista mailingowa, biuletyn, mailing
  pt: boletim informativo, newsletter, lista de correio, newsletters, subscrever newsletter, ?boletim
  ro: buletin informativ, newsletter, listă de e-mail, abonare newsletter, newslettere
  sk: newsletter, informačný bulletin, hromadné e-maily, mailing
  sl: e-novice, glasilo po e-pošti, poštni seznam, newsletter, mailing, e-novičnik
  sv: nyhetsbrev, e-postlista, e-postutskick, mailutskick, Mailchimp, utskick
  see: email, marketing software

domain name:
  bg: домейн, име на домейн, регистрация на домейн, купуване на домейн, bg домейн
  cs: doména, doménové jméno, registrace domény, koupit doménu
  da: domænenavn, domæne, domæneregistrering, domæner, købe domæne, registrere domæne
  de: Domain, Domainname, Domain-Registrierung, Domain kaufen, Domain registrieren
  el: όνομα τομέα, domain name, καταχώριση ονόματος χώρου, domain, ονόματα χώρου, κατοχύρωση domain
  en: domain name, domain registration, internet domain, ?domain, buy domain, register domain, web domain
  es: nombre de dominio, registro de dominios, ?dominio, comprar dominio
  et: domeeninimi, domeen, domeeni registreerimine
  fi: verkkotunnus, domain, verkkotunnuksen rekisteröinti, domainit, osta domain, verkkotunnukset, fi-tunnus
  fr: nom de domaine, enregistrement de domaine, ?domaine, acheter un domaine, domaine internet, registrar
  ga: ainm fearainn, clárú fearainn, fearann, .ie, ainmneacha fearainn
  hr: naziv domene, domena, registracija domene, kupnja domene, hr domena
  hu: domain, domainnév, domain regisztráció, domain vásárlás, domaint venni
  it: nome a dominio, registrazione dominio, ?dominio, dominio internet, comprare dominio
  lt: domenas, domeno vardas, domeno registracija
  lv: domēns, domēna vārds, domēna reģistrācija
  mt: isem ta' dominju, domain name, dominju, domain, .mt
  nl: domeinnaam, domeinregistratie, ?domein, domein registreren, domein kopen
  pl: domena internetowa, nazwa domeny, rejestracja domeny, domena, adres domeny
  pt: nome de domínio, registo de domínios, ?domínio, comprar domínio
  ro: nume de domeniu, înregistrare domeniu, ?domeniu, domeniu web, cumpăr domeniu, domeniu internet, ?domenii
  sk: doména, doménové meno, registrácia domény, kúpiť doménu
  sl: domena, ime domene, registracija domene, nakup domene
  sv: domännamn, domänregistrering, domän, köpa domän, registrera domän, domännamnet
  see: DNS, web hosting, website

DNS:
  bg: DNS, система за имена на домейни
  cs: DNS, systém doménových jmen, jmenný server
  da: DNS, navneserver, domænenavnesystem
  de: DNS, Nameserver, Namensauflösung
  el: DNS, σύστημα ονομάτων τομέα
  en: DNS, domain name system, name server, DNS resolver, DNS server, DNS hosting, nameserver
  es: DNS, sistema de nombres de dominio, servidor de nombres, servidor DNS, zona DNS
  et: DNS, domeeninimede süsteem, nimeserver
  fi: DNS, nimipalvelu, nimipalvelin, nimipalvelimen
  fr: DNS, système de noms de domaine, serveur de noms, serveur DNS, résolveur DNS, zone DNS
  ga: DNS, córas ainmneacha fearainn
  hr: DNS, sustav naziva domena, imenski poslužitelj
  hu: tartománynévrendszer, névszerver
  it: DNS, sistema dei nomi di dominio, server dei nomi, server DNS, record DNS
  lt: DNS, domenų vardų sistema, vardų serveris
  lv: domēnu nosaukumu sistēma, vārdu serveris
  mt: DNS, sistema tal-ismijiet tad-dominji
  nl: DNS, domeinnaamsysteem, nameserver
  pl: DNS, system nazw domen, serwer nazw
  pt: DNS, sistema de nomes de domínio, servidor de nomes, servidor DNS, zona DNS
  ro: DNS, sistemul numelor de domeniu, server de nume, servere DNS, zonă DNS
  sk: DNS, systém doménových mien, menný server
  sl: DNS, sistem domenskih imen, imenski strežnik
  sv: DNS, domännamnssystem, namnserver
  see: domain name, IP address

IP address:
  bg: IP адрес, IPv6, IPv4, IP
  cs: IP adresa, IPv6, IPv4, IP
  da: IP-adresse, IPv6, IPv4
  de: IP-Adresse, IPv6, IPv4, IP
  el: διεύθυνση IP, IPv6, IPv4
  en: IP address, IPv6, IPv4, floating IP, ?IP, static IP, fixed IP
  es: dirección IP, IPv6, IPv4, IP, IP fija
  et: IP-aadress, IPv6, IPv4
  fi: IP-osoite, IPv6, IPv4, IP
  fr: adresse IP, IPv6, IPv4, IP fixe, adresse IP fixe
  ga: seoladh IP, IPv6, IPv4
  hr: IP adresa, IPv6, IPv4, IP
  hu: IP-cím, IPv6, IPv4, IP-címek
  it: indirizzo IP, IPv6, IPv4, IP statico, IP pubblico
  lt: IP adresas, IPv6, IPv4
  lv: IP adrese, IPv6, IPv4
  mt: indirizz IP, IPv6, IPv4
  nl: IP-adres, IPv6, IPv4, IP-adressen
  pl: adres IP, IPv6, IPv4, IP
  pt: endereço IP, IPv6, IPv4, IP, IP fixo
  ro: adresă IP, IPv6, IPv4, IP, adrese IP, IP static, IP fix
  sk: IP adresa, IPv6, IPv4, IP
  sl: naslov IP, IPv6, IPv4, IP naslov, IP
  sv: IP-adress, IPv6, IPv4, IP-nummer
  see: DNS, computer network

wireless internet:
  bg: безжичен интернет, безжична мрежа, Wi-Fi, wifi, WLAN, уайфай, безжичен
  cs: bezdrátový internet, bezdrátová síť, Wi-Fi, wifi, WLAN
  da: trådløst internet, trådløst netværk, Wi-Fi, wifi, wifi-netværk, WLAN
  de: WLAN, WiFi, drahtloses Netzwerk, Funknetz, W-LAN, Wi-Fi, WLAN-Netz
  el: ασύρματο δίκτυο, ασύρματο διαδίκτυο, Wi-Fi, wifi, ασύρματο ίντερνετ, WLAN
  en: wireless internet, Wi-Fi, wireless network, WLAN, wireless, WiFi
  es: red inalámbrica, wifi, internet inalámbrico, Wi-Fi, inalámbrico, WLAN, red wifi
  et: traadita võrk, traadita internet, WiFi, traadita ühendus, raadiovõrk, WLAN, raadiovõrgu
  fi: langaton verkko, langaton lähiverkko, WLAN, wifi, wi-fi, langaton netti, langattomat verkot
  fr: réseau sans fil, wifi, internet sans fil, WLAN, wi fi
  ga: líonra gan sreang, idirlíon gan sreang, Wi-Fi, wifi, gan sreang
  hr: bežična mreža, bežični internet, Wi-Fi, wifi, WLAN, bežični
  hu: vezeték nélküli hálózat, vezeték nélküli internet, wifi, wi-fi, WLAN, wifi hálózat
  it: rete wireless, rete senza fili, wifi, Wi-Fi, rete wifi, wireless, WLAN
  lt: belaidis tinklas, belaidis internetas, Wi-Fi, wifi, bevielis internetas, WLAN
  lv: bezvadu tīkls, bezvadu internets, Wi-Fi, wifi, bezvadu, WLAN
  mt: network bla fili, Wi-Fi, wifi, wireless, WLAN
  nl: draadloos netwerk, draadloos internet, wifi, wifi-netwerk, wifi-verbinding, WLAN
  pl: sieć bezprzewodowa, internet bezprzewodowy, Wi-Fi, wifi, WLAN, internet bez kabla
  pt: rede sem fios, internet sem fios, wi-fi, wifi, WLAN, wireless
  ro: rețea fără fir, internet fără fir, Wi-Fi, wifi, wireless, WLAN, rețea wifi
  sk: bezdrôtová sieť, bezdrôtový internet, Wi-Fi, wifi, WLAN
  sl: brezžično omrežje, brezžični internet, Wi-Fi, wifi, WLAN, brezžični
  sv: trådlöst nätverk, trådlöst internet, wifi, wi-fi, trådlöst nät, WLAN
  see: public wifi, internet access, router

public wifi:
  bg: безплатен Wi-Fi, обществен Wi-Fi, точка за достъп до интернет, безплатен интернет, hotspot, безплатно wifi
  cs: veřejná wifi, wifi zdarma, hotspot, free wifi, internet zdarma
  da: offentligt wifi, gratis wifi, hotspot, gratis internet, åbent wifi
  de: öffentliches WLAN, freies WLAN, Hotspot, Freifunk, gratis WLAN, kostenloses WLAN
  el: δημόσιο Wi-Fi, δωρεάν Wi-Fi, hotspot, δωρεάν ίντερνετ, WiFi4EU
  en: public wifi, free wifi, wifi hotspot, WiFi4EU, free wi-fi, public wi-fi, hotspot
  es: wifi público, wifi gratis, punto wifi, wi-fi gratis, wifi libre, wifi abierto, internet gratis
  et: avalik wifi, tasuta wifi, wifi leviala
  fi: julkinen langaton verkko, ilmainen wifi, avoin wifi, ilmainen netti, hotspot, avoin WLAN
  fr: wifi public, wifi gratuit, borne wifi, point d'accès wifi, wi-fi gratuit, hotspot, wifi ouvert
  ga: Wi-Fi poiblí, Wi-Fi saor in aisce, ball te Wi-Fi
  hr: javni Wi-Fi, besplatni Wi-Fi, pristupna točka za internet, hotspot, besplatan internet, javni wifi
  hu: nyilvános wifi, ingyenes wifi, hotspot, ingyen wifi, ingyen internet, hotspotok
  it: wifi pubblico, wifi gratuito, hotspot, wi-fi gratuito, wifi libero, wifi free, internet gratis
  lt: viešasis Wi-Fi, nemokamas Wi-Fi, belaidžio interneto prieiga, nemokamas wifi, nemokamas internetas, WiFi4EU
  lv: publiskais Wi-Fi, bezmaksas Wi-Fi, bezvadu piekļuves punkts, bezmaksas internets, WiFi4EU
  mt: Wi-Fi pubbliku, Wi-Fi b'xejn, hotspot, free wifi, wifi b'xejn
  nl: openbare wifi, gratis wifi, wifi-hotspot, gratis internet, hotspot
  pl: publiczne Wi-Fi, darmowe Wi-Fi, hotspot, darmowy internet, publiczne wifi
  pt: Wi-Fi público, Wi-Fi gratuito, hotspot, wifi grátis, wifi gratuito, internet grátis, wifi público
  ro: Wi-Fi public, Wi-Fi gratuit, hotspot, wifi gratuit, wifi free, internet gratuit, wifi public
  sk: verejná wifi, bezplatná wifi, hotspot, free wifi, internet zadarmo
  sl: javni Wi-Fi, brezplačni Wi-Fi, dostopna točka Wi-Fi, brezplačen internet, hotspot, javni wifi
  sv: offentligt wifi, gratis wifi, trådlös surfzon, gratis internet, öppet wifi, wifi-surfzon, hotspot
  see: wireless internet, internet access, public space

router:
  bg: рутер, маршрутизатор, модем, router, access point
  cs: router, směrovač, modem, modemy, access point
  da: router, modem, wifi-router, access point
  de: Router, Modem, Zugangspunkt, Fritzbox, Access Point, WLAN-Router
  el: δρομολογητής, router, μόντεμ, ρούτερ, modem
  en: router, modem, access point, wifi router
  es: rúter, router, módem, punto de acceso, routers, encaminador, repetidor wifi
  et: ruuter, marsruuter, modem
  fi: reititin, modeemi, reitittimet, wifi-reititin, wifi-reitittimen
  fr: routeur, modem, box internet, box wifi, livebox
  ga: ródaire, móideim, router, ródairí
  hr: usmjerivač, router, modem, ruter, modemi, access point
  hu: router, útválasztó, modem, wifi router, access point, modemek
  it: router, modem, punto di accesso, modem wifi, access point, modem router
  lt: maršrutizatorius, maršruto parinktuvas, modemas, routeris
  lv: maršrutētājs, rūteris, modems
  mt: router, modem, routers
  nl: router, modem, toegangspunt, access point, wifi-router
  pl: router, modem, punkt dostępowy, modemy, access point, ruter
  pt: router, encaminhador, modem, routers, roteador, modems, ponto de acesso
  ro: router, modem, routere, router wifi, modemuri, punct de acces
  sk: router, smerovač, modem, access point
  sl: usmerjevalnik, modem, router, ruter, modemi
  sv: router, modem, accesspunkt, routrar, wifi-router, trådlös router
  see: network equipment, wireless internet

network equipment:
  bg: мрежово оборудване, мрежови устройства, мрежов комутатор, суич
  cs: síťová zařízení, síťový přepínač, switch
  da: netværksudstyr, netværksswitch, switch, netværkskomponenter
  de: Netzwerktechnik, Netzwerkgeräte, Netzwerk-Switch, Switches
  el: δικτυακός εξοπλισμός, μεταγωγέας δικτύου, switch
  en: network equipment, network switch, networking hardware, ?switches, Cisco
  es: equipos de red, conmutador de red, switch, electrónica de red, Cisco
  et: võrguseadmed, kommutaator, võrgulüliti, switch, võrguseade
  fi: verkkolaitteet, verkkokytkin, tietoliikennelaitteet, kytkin, kytkimet, switch, verkkokytkimen
  fr: équipement réseau, commutateur réseau, switch, Cisco
  ga: trealamh líonra, lasc líonra
  hr: mrežna oprema, mrežni preklopnik, switch
  hu: hálózati eszközök, hálózati kapcsoló, switch
  it: apparati di rete, switch di rete, apparecchiature di rete, ?switch, Cisco
  lt: tinklo įranga, tinklo komutatorius, switch, komutatorius
  lv: tīkla iekārtas, tīkla komutators, komutators, switch
  mt: tagħmir tan-network, switch tan-network
  nl: netwerkapparatuur, netwerkswitch, switch, switches
  pl: sprzęt sieciowy, przełącznik sieciowy, urządzenia sieciowe, switch, przełącznik
  pt: equipamento de rede, comutador de rede, switch, Cisco
  ro: echipamente de rețea, comutator de rețea, switch, switch-uri, Cisco
  sk: sieťové zariadenia, sieťový prepínač, switch
  sl: omrežna oprema, omrežno stikalo, switch, stikalo za omrežje
  sv: nätverksutrustning, nätverksswitch, switch, nätverksprodukter
  see: computer network, router, computer hardware

computer network:
  bg: компютърна мрежа, локална мрежа, LAN, ?мрежа, домашна мрежа
  cs: počítačová síť, místní síť, LAN, ?síť, firemní síť, domácí síť
  da: computernetværk, lokalnet, netværk, lokalnetværk
  de: Computernetzwerk, Rechnernetz, Netzwerk, LAN, lokales Netzwerk
  el: δίκτυο υπολογιστών, τοπικό δίκτυο, LAN, δίκτυο, δικτύωση
  en: computer network, data network, local area network, LAN, ?network, local network
  es: red informática, red de datos, red local, LAN, red de ordenadores
  et: arvutivõrk, kohtvõrk, andmesidevõrk, LAN, võrk, võrgud, kohtvõrgud
  fi: tietoverkko, lähiverkko, tietoliikenneverkko, LAN
  fr: réseau informatique, réseau local, réseau de données, LAN, réseau d'ordinateurs, ?réseau
  ga: líonra ríomhaireachta, líonra logánta, LAN, líonra, líonraí
  hr: računalna mreža, lokalna mreža, LAN, ?mreža, kućna mreža
  hu: számítógépes hálózat, helyi hálózat, LAN
  it: rete informatica, rete di dati, rete locale, LAN, rete di computer
  lt: kompiuterių tinklas, vietinis tinklas, LAN, tinklas
  lv: datortīkls, lokālais tīkls, LAN, tīkls
  mt: network tal-kompjuter, network lokali, LAN, network, netwerk, netwerks
  nl: computernetwerk, datanetwerk, lokaal netwerk, LAN, netwerk
  pl: sieć komputerowa, sieć lokalna, LAN, sieć LAN, sieć w firmie
  pt: rede informática, rede de dados, rede local, LAN, rede de computadores, ?rede
  ro: rețea de calculatoare, rețea locală, LAN, ?rețea, rețea de date
  sk: počítačová sieť, lokálna sieť, ?sieť, firemná sieť, domáca sieť
  sl: računalniško omrežje, lokalno omrežje, ?omrežje, domače omrežje
  sv: datornätverk, datanät, lokalt nätverk, nätverk, lokala nätverk
  see: wide area network, network equipment, network management

wide area network:
  bg: глобална мрежа, корпоративна мрежа, SD-WAN
  cs: rozlehlá síť, podniková síť, SD-WAN, WAN
  da: WAN, SD-WAN, virksomhedsnetværk
  de: Weitverkehrsnetz, Standortvernetzung, SD-WAN, WAN
  el: δίκτυο ευρείας περιοχής, εταιρικό δίκτυο, SD-WAN, WAN
  en: wide area network, corporate network, SD-WAN, WAN
  es: red de área extensa, red corporativa, SD-WAN, WAN
  et: laivõrk, ettevõtte võrk, SD-WAN, WAN, laivõrgu
  fi: laajaverkko, yritysverkko, SD-WAN, WAN
  fr: réseau étendu, réseau d'entreprise, SD-WAN, WAN
  ga: líonra achair fhairsing, líonra corparáideach, SD-WAN, WAN
  hr: mreža širokog područja, korporativna mreža, SD-WAN, WAN
  hu: nagy kiterjedésű hálózat, vállalati hálózat, SD-WAN, WAN
  it: rete geografica, rete aziendale, SD-WAN, WAN
  lt: teritorinis tinklas, įmonės tinklas, SD-WAN, WAN
  lv: teritoriālais tīkls, uzņēmuma tīkls, SD-WAN, WAN
  mt: network ta' żona wiesgħa, network korporattiv, SD-WAN, WAN
  nl: bedrijfsnetwerk, SD-WAN, WAN
  pl: sieć rozległa, sieć firmowa, SD-WAN, WAN
  pt: rede de área alargada, rede empresarial, SD-WAN, WAN
  ro: rețea extinsă, rețea corporativă, SD-WAN, WAN
  sk: rozsiahla sieť, podniková sieť, SD-WAN, WAN
  sl: prostrano omrežje, omrežje podjetja, SD-WAN, WAN
  sv: fjärrnät, företagsnätverk, SD-WAN, WAN
  see: leased line, virtual private network, computer network

virtual private network:
  bg: VPN, виртуална частна мрежа, VPN връзка
  cs: VPN, virtuální privátní síť, VPN připojení
  da: VPN, virtuelt privat netværk, VPN-forbindelse, VPN-tjeneste
  de: VPN, virtuelles privates Netzwerk, VPN-Tunnel, VPN-Zugang
  el: VPN, εικονικό ιδιωτικό δίκτυο
  en: VPN, virtual private network, VPNs, VPN service, business VPN
  es: VPN, red privada virtual, VPN de empresa
  et: VPN, virtuaalne privaatvõrk
  fi: VPN, virtuaalinen erillisverkko, VPN-yhteys, VPN-palvelu, VPN-yhteyden
  fr: VPN, réseau privé virtuel, VPN entreprise, tunnel VPN
  ga: VPN, líonra príobháideach fíorúil
  hr: VPN, virtualna privatna mreža, VPN veza
  hu: VPN, virtuális magánhálózat, VPN-kapcsolat, VPN-szolgáltatás
  it: VPN, rete privata virtuale, VPN aziendale
  lt: VPN, virtualus privatus tinklas
  lv: VPN, virtuālais privātais tīkls
  mt: VPN, network privat virtwali
  nl: VPN, virtueel privénetwerk, VPN-verbinding
  pl: VPN, wirtualna sieć prywatna, połączenie VPN, tunel VPN
  pt: VPN, rede privada virtual, VPN empresarial
  ro: VPN, rețea privată virtuală, VPN firmă
  sk: VPN, virtuálna privátna sieť, VPN pripojenie
  sl: VPN, navidezno zasebno omrežje, VPN povezava
  sv: VPN, virtuellt privat nätverk, VPN-tjänst, VPN-anslutning, VPN-tunnel
  see: network security, remote work, secure connection

leased line:
  bg: наета линия, директна свързаност
  cs: pronajatý okruh, vyhrazená linka, vyhrazených linek
  da: lejet linje, dedikeret forbindelse
  de: Standleitung, Mietleitung, Festverbindung
  el: μισθωμένη γραμμή, αποκλειστική σύνδεση
  en: leased line, dedicated connection, direct connect, dark fibre
  es: línea dedicada, línea alquilada, conexión dedicada
  et: püsiühendus, rendiliin, püsiühendused
  fi: kiinteä yhteys, vuokrayhteys, musta kuitu, vuokrayhteyden
  fr: ligne louée, liaison dédiée, fibre noire
  ga: líne ar léas, nasc tiomnaithe
  hr: iznajmljeni vod, zakupljena linija
  hu: bérelt vonal, dedikált kapcsolat, sötétszál
  it: linea dedicata, linea affittata, fibra spenta
  lt: skirtoji linija, nuomojama linija
  lv: nomātā līnija, īrētā līnija
  mt: linja mikrija, konnessjoni ddedikata
  nl: huurlijn, vaste verbinding, dark fiber
  pl: łącze dzierżawione, łącze dedykowane
  pt: linha alugada, linha dedicada, circuito alugado
  ro: linie închiriată, conexiune dedicată
  sk: prenajatý okruh, dedikovaná linka
  sl: najeti vod, zakupljena linija
  sv: hyrd förbindelse, dedikerad förbindelse, svartfiber
  see: wide area network, network interconnection

network interconnection:
  bg: точка за обмен на интернет трафик, пиъринг
  cs: propojovací uzel internetu, peering, IXP
  da: internetudvekslingspunkt, peering, samtrafik
  de: Internetknoten, Peering, Zusammenschaltung, IXP
  el: κόμβος ανταλλαγής κίνησης, διασύνδεση δικτύων, peering
  en: network interconnection, internet exchange point, peering, IXP
  es: punto neutro de internet, interconexión de redes, peering
  et: interneti sõlmpunkt, võrkude sidumine, peering, võrkude sidumise
  fi: internetin yhdysliikennepiste, yhteenliittäminen, peering, yhteenliittämisen
  fr: point d'échange internet, interconnexion de réseaux, peering, GIX, IXP
  ga: malartán idirlín, idirnascadh líonraí
  hr: internetska razmjenska točka, međupovezivanje mreža, peering
  hu: internetkicserélő központ, hálózatok összekapcsolása, peering
  it: punto di interscambio internet, interconnessione di reti, peering
  lt: interneto mainų taškas, tinklų sujungimas, peering
  lv: interneta apmaiņas punkts, tīklu starpsavienojums, peering
  mt: punt ta' skambju tal-internet, interkonnessjoni tan-networks
  nl: internetknooppunt, interconnectie, peering
  pl: punkt wymiany ruchu internetowego, peering, połączenia międzyoperatorskie
  pt: ponto de troca de tráfego, interligação de redes, peering
  ro: punct de schimb internet, interconectarea rețelelor, peering
  sk: internetový prepojovací uzol, prepojenie sietí, peering
  sl: internetno stičišče, medomrežna povezava, peering
  sv: internetknutpunkt, samtrafik mellan nät, peering
  see: internet traffic, data centre, backbone network

backbone network:
  bg: опорна мрежа, подводен кабел, магистрална мрежа
  cs: páteřní síť, podmořský kabel
  da: backbone-net, søkabel
  de: Backbone-Netz, Kernnetz, Seekabel
  el: δίκτυο κορμού, υποβρύχιο καλώδιο
  en: backbone network, core network, submarine cable
  es: red troncal, cable submarino
  et: magistraalvõrk, merekaabel, magistraalvõrgu, merekaabli
  fi: runkoverkko, merikaapeli
  fr: réseau dorsal, réseau fédérateur, câble sous-marin, backbone
  ga: cnámh droma an líonra, cábla fomhuirí
  hr: okosnica mreže, podmorski kabel, jezgrena mreža
  hu: gerinchálózat, tenger alatti kábel, gerinchálózatok
  it: rete dorsale, backbone, cavo sottomarino
  lt: magistralinis tinklas, jūrinis kabelis
  lv: maģistrālais tīkls, zemūdens kabelis
  mt: network ewlieni, kejbil taħt il-baħar
  nl: backbone, kernnetwerk, zeekabel
  pl: sieć szkieletowa, kabel podmorski
  pt: rede dorsal, cabo submarino
  ro: rețea magistrală, cablu submarin
  sk: chrbticová sieť, podmorský kábel
  sl: hrbtenično omrežje, podmorski kabel
  sv: stomnät för data, sjökabel, kärnnät
  see: fibre optic, network interconnection

content delivery network:
  bg: мрежа за доставка на съдържание, CDN
  cs: síť pro doručování obsahu, CDN
  da: indholdsleveringsnetværk, CDN
  de: Content Delivery Network, CDN, Inhaltsauslieferung
  el: δίκτυο διανομής περιεχομένου, CDN
  en: content delivery network, CDN, Cloudflare, CDNs
  es: red de distribución de contenidos, CDN, Cloudflare, red de entrega
  et: sisuedastusvõrk, CDN, sisuedastusvõrgu
  fi: sisällönjakeluverkko, CDN
  fr: réseau de diffusion de contenu, CDN, Cloudflare
  ga: líonra seachadta ábhair, CDN
  hr: mreža za isporuku sadržaja, CDN
  hu: tartalomszolgáltató hálózat, CDN
  it: rete di distribuzione dei contenuti, CDN, Cloudflare
  lt: turinio pateikimo tinklas, CDN
  lv: satura piegādes tīkls, CDN
  mt: network għat-twassil tal-kontenut, CDN
  nl: contentdistributienetwerk, CDN
  pl: sieć dostarczania treści, CDN, przyspieszenie strony
  pt: rede de distribuição de conteúdos, CDN, Cloudflare
  ro: rețea de livrare a conținutului, CDN, Cloudflare
  sk: sieť na doručovanie obsahu, CDN
  sl: omrežje za dostavo vsebin, CDN
  sv: innehållsleveransnätverk, CDN
  see: cache, web hosting, video streaming

load balancer:
  bg: балансиране на натоварването, балансьор на натоварване
  cs: vyvažování zátěže, load balancer
  da: load balancer, belastningsfordeling
  de: Load Balancer, Lastverteilung, Lastverteiler
  el: εξισορρόπηση φορτίου, load balancer, load balancing
  en: load balancer, load balancing
  es: balanceador de carga, equilibrio de carga, load balancer, balanceo de carga
  et: koormusjaotur, koormuse jaotamine, koormuse jaotamise
  fi: kuormantasaaja, kuormantasaus, kuormantasauksen
  fr: répartiteur de charge, équilibrage de charge, load balancing, load balancer
  ga: cothromóir ualaigh, cothromú ualaigh
  hr: uravnoteživač opterećenja, raspodjela opterećenja
  hu: terheléselosztó, terheléselosztás
  it: bilanciatore di carico, bilanciamento del carico, load balancer, load balancing
  lt: apkrovos skirstytuvas, apkrovos balansavimas
  lv: slodzes dalītājs, slodzes līdzsvarošana
  mt: load balancer, bilanċjar tat-tagħbija
  nl: loadbalancer, taakverdeling over servers
  pl: równoważenie obciążenia, load balancer
  pt: balanceador de carga, balanceamento de carga, load balancer, load balancing
  ro: echilibrare de sarcină, load balancer
  sk: vyvažovanie záťaže, load balancer
  sl: izravnalnik obremenitve, porazdeljevanje obremenitve
  sv: lastbalanserare, lastbalansering
  see: availability, scalability, proxy server

proxy server:
  bg: прокси сървър, прокси
  cs: proxy server, reverzní proxy, proxy
  da: proxyserver, reverse proxy
  de: Proxy-Server, Proxy, Reverse Proxy
  el: διακομιστής μεσολάβησης, proxy
  en: proxy server, reverse proxy, proxy
  es: servidor proxy, proxy inverso, proxy
  et: puhverserver, proksi
  fi: välityspalvelin, proxy, välityspalvelimen
  fr: serveur mandataire, proxy, proxy inverse
  ga: seachfhreastalaí, freastalaí seach
  hr: proxy poslužitelj, posrednički poslužitelj
  hu: proxyszerver, proxy, fordított proxy
  it: server proxy, proxy, reverse proxy
  lt: įgaliotasis serveris, tarpinis serveris
  lv: starpniekserveris
  mt: proxy server, proxy
  nl: proxyserver, proxy, reverse proxy
  pl: serwer proxy, serwer pośredniczący, proxy
  pt: servidor proxy, proxy inverso, proxy
  ro: server proxy, proxy invers
  sk: proxy server, reverzné proxy, proxy
  sl: posredniški strežnik, proxy
  sv: proxyserver, omvänd proxy
  see: load balancer, web server

network management:
  bg: управление на мрежи, мрежово администриране
  cs: správa sítí, správa sítě
  da: netværksadministration, netværksstyring
  de: Netzwerkmanagement, Netzwerkadministration, Netzwerkverwaltung
  el: διαχείριση δικτύου, διαχείριση δικτύων
  en: network management, network administration
  es: gestión de redes, administración de redes
  et: võrguhaldus
  fi: verkonhallinta, verkkojen ylläpito
  fr: gestion de réseau, administration réseau
  ga: bainistíocht líonra, riarachán líonra
  hr: upravljanje mrežom, mrežna administracija
  hu: hálózatmenedzsment, hálózatkezelés, hálózatüzemeltetés
  it: gestione della rete, amministrazione di rete
  lt: tinklo valdymas, tinklo administravimas
  lv: tīkla pārvaldība, tīkla administrēšana
  mt: ġestjoni tan-network
  nl: netwerkbeheer
  pl: zarządzanie siecią, administracja siecią
  pt: gestão de redes, administração de redes
  ro: administrarea rețelei, gestionarea rețelei
  sk: správa siete, správa sietí
  sl: upravljanje omrežja
  sv: nätverkshantering, nätverksadministration
  see: network monitoring, computer network, IT operations

network monitoring:
  bg: мониторинг на мрежи, наблюдение на мрежата
  cs: monitoring sítě, dohled sítě
  da: netværksovervågning
  de: Netzwerküberwachung, Netzwerk-Monitoring, Netzmonitoring
  el: παρακολούθηση δικτύου
  en: network monitoring, traffic monitoring of networks
  es: monitorización de redes, supervisión de redes
  et: võrguseire, võrgu jälgimine
  fi: verkonvalvonta, verkon valvonta
  fr: supervision réseau, surveillance du réseau informatique
  ga: monatóireacht líonra
  hr: nadzor mreže, praćenje mreže
  hu: hálózatfigyelés, hálózatfelügyelet, hálózatfelügyeleti
  it: monitoraggio di rete, monitoraggio della rete
  lt: tinklo stebėsena, tinklo stebėjimas
  lv: tīkla uzraudzība
  mt: monitoraġġ tan-network
  nl: netwerkmonitoring, netwerkbewaking
  pl: monitorowanie sieci, monitoring sieci
  pt: monitorização de redes, monitoramento de rede, monitorizar rede
  ro: monitorizarea rețelei
  sk: monitorovanie siete, monitoring siete
  sl: nadzor omrežja, spremljanje omrežja
  sv: nätverksövervakning
  see: IT monitoring, network management, network outage

network outage:
  bg: прекъсване на интернета, срив на мрежата, няма интернет, не работи интернет
  cs: výpadek internetu, výpadek sítě, nejde internet, nefunguje internet
  da: netværksnedbrud, internetafbrydelse, internet nede, intet internet, internettet virker ikke
  de: Internetstörung, Netzausfall, Netzstörung, Internetausfall, kein Internet, Internet geht nicht
  el: διακοπή διαδικτύου, βλάβη δικτύου, έπεσε το ίντερνετ
  en: network outage, internet outage, network failure, internet down, internet not working
  es: corte de internet, caída de la red, avería de red, internet no funciona, caída de internet, avería de internet
  et: internetikatkestus, võrgurike, internet ei tööta, netikatkestus, internetikatkestused, netikatkestused
  fi: verkkohäiriö, nettikatkos, tietoliikennehäiriö, netti ei toimi, netti poikki, nettikatkoksen
  fr: panne internet, panne de réseau, coupure internet, panne de box
  ga: briseadh líonra, briseadh idirlín, níl an t-idirlíon
  hr: prekid interneta, ispad mreže, ne radi internet, nema interneta
  hu: internetkimaradás, hálózatkimaradás, nincs internet, internethiba, internethibák
  it: guasto di rete, interruzione di internet, internet non funziona, rete assente, internet down
  lt: interneto sutrikimas, tinklo gedimas, neveikia internetas, dingo internetas
  lv: interneta pārrāvums, tīkla traucējumi, internets nedarbojas
  mt: ħsara fin-network, qtugħ tal-internet, l-internet ma jaħdimx, internet down
  nl: internetstoring, netwerkstoring, geen internet, internet werkt niet
  pl: awaria internetu, awaria sieci, nie ma internetu, brak internetu
  pt: falha de rede, falha de internet, internet em baixo, internet não funciona, avaria de internet
  ro: întreruperea internetului, pană de rețea, pică netul, internet picat, nu merge internetul, avarie internet
  sk: výpadok internetu, výpadok siete, nejde internet, nefunguje internet
  sl: izpad interneta, izpad omrežja, internet ne dela, ni interneta
  sv: nätverksavbrott, internetavbrott, nätverksstörning, internet fungerar inte, inget internet, bredbandsavbrott
  see: service outage, network monitoring

network protocol:
  bg: мрежов протокол, TCP/IP, HTTP
  cs: síťový protokol, TCP/IP, HTTP
  da: netværksprotokol, TCP/IP, HTTP
  de: Netzwerkprotokoll, Kommunikationsprotokoll, TCP/IP, HTTP
  el: πρωτόκολλο δικτύου, πρωτόκολλο επικοινωνίας, TCP/IP
  en: network protocol, communication protocol, TCP/IP, HTTP
  es: protocolo de red, protocolo de comunicación, TCP/IP
  et: võrguprotokoll, sideprotokoll, TCP/IP, võrguprotokolli, sideprotokolli
  fi: verkkoprotokolla, tietoliikenneprotokolla, TCP/IP
  fr: protocole réseau, protocole de communication, TCP/IP
  ga: prótacal líonra, prótacal cumarsáide, TCP/IP
  hr: mrežni protokol, komunikacijski protokol, TCP/IP
  hu: hálózati protokoll, kommunikációs protokoll, TCP/IP
  it: protocollo di rete, protocollo di comunicazione, TCP/IP
  lt: tinklo protokolas, ryšio protokolas, TCP/IP
  lv: tīkla protokols, sakaru protokols, TCP/IP
  mt: protokoll tan-network, TCP/IP
  nl: netwerkprotocol, communicatieprotocol, TCP/IP
  pl: protokół sieciowy, protokół komunikacyjny, TCP/IP
  pt: protocolo de rede, protocolo de comunicação, TCP/IP
  ro: protocol de rețea, protocol de comunicare, TCP/IP
  sk: sieťový protokol, komunikačný protokol, TCP/IP
  sl: omrežni protokol, komunikacijski protokol, TCP/IP
  sv: nätverksprotokoll, kommunikationsprotokoll, TCP/IP
  see: computer network, IP address

software-defined networking:
  bg: софтуерно дефинирана мрежа, виртуална мрежа
  cs: softwarově definovaná síť, virtuální síť, SDN
  da: softwaredefineret netværk, virtuelt netværk, SDN
  de: Software-defined Networking, virtuelles Netzwerk, SDN
  el: δίκτυο οριζόμενο από λογισμικό, εικονικό δίκτυο, SDN
  en: software-defined networking, virtual network, SDN, VPC
  es: red definida por software, red virtual, SDN
  et: tarkvaraline võrk, virtuaalvõrk, SDN, virtuaalvõrgu
  fi: ohjelmisto-ohjattu verkko, virtuaaliverkko, SDN
  fr: réseau défini par logiciel, réseau virtuel, SDN
  ga: líonrú bogearraí-shainithe, líonra fíorúil, SDN
  hr: softverski definirana mreža, virtualna mreža, SDN
  hu: szoftveresen definiált hálózat, virtuális hálózat, SDN
  it: rete definita dal software, rete virtuale, SDN
  lt: programiškai apibrėžtas tinklas, virtualus tinklas, SDN
  lv: programmatūras definēts tīkls, virtuālais tīkls, SDN
  mt: network definit mis-software, network virtwali, SDN
  nl: softwaregedefinieerd netwerk, virtueel netwerk, SDN
  pl: sieć definiowana programowo, sieć wirtualna, SDN
  pt: rede definida por software, rede virtual, SDN
  ro: rețea definită prin software, rețea virtuală, SDN
  sk: softvérovo definovaná sieť, virtuálna sieť, SDN
  sl: programsko določeno omrežje, navidezno omrežje, SDN
  sv: programvarudefinierat nätverk, virtuellt nätverk, SDN
  see: computer network, virtualization, infrastructure as a service

telecom infrastructure:
  bg: телекомуникационна инфраструктура, кабелна канална мрежа
  cs: telekomunikační infrastruktura, kabelovod, chránička, chrániček
  da: teleinfrastruktur, kabelrør, tomrør
  de: Telekommunikationsinfrastruktur, Leerrohr, Kabelkanal
  el: τηλεπικοινωνιακή υποδομή, σωληνώσεις καλωδίων
  en: telecom infrastructure, cable duct, conduit, street cabinet
  es: infraestructura de telecomunicaciones, canalización de cables
  et: sidetaristu, kaablikanalisatsioon
  fi: televerkko, viestintäinfrastruktuuri, kaapelikanava
  fr: infrastructure télécom, fourreaux télécom, génie civil télécom
  ga: bonneagar teileachumarsáide, ducht cábla
  hr: telekomunikacijska infrastruktura, kabelska kanalizacija
  hu: távközlési infrastruktúra, kábelcsatorna, alépítmény, kábelcsatornák
  it: infrastruttura di telecomunicazione, cavidotto
  lt: ryšių infrastruktūra, ryšių kabelių kanalai
  lv: telekomunikāciju infrastruktūra, kabeļu kanalizācija
  mt: infrastruttura tat-telekomunikazzjoni
  nl: telecominfrastructuur, kabelgoot, mantelbuis
  pl: infrastruktura telekomunikacyjna, kanalizacja kablowa
  pt: infraestrutura de telecomunicações, condutas de cabos
  ro: infrastructură de telecomunicații, canalizație pentru cabluri
  sk: telekomunikačná infraštruktúra, káblovod
  sl: telekomunikacijska infrastruktura, kabelska kanalizacija
  sv: teleinfrastruktur, kanalisation för fiber, kabelkanalisation
  see: fibre optic, mobile mast, utility network

network cabling:
  bg: мрежов кабел, структурно окабеляване, кабел за интернет, UTP, ethernet
  cs: síťový kabel, strukturovaná kabeláž, kabel k internetu, UTP, ethernet
  da: netværkskabel, kabling, netværkskabler, ethernetkabel, ethernet
  de: Netzwerkkabel, Verkabelung, strukturierte Verkabelung, LAN-Kabel, Ethernetkabel
  el: καλώδιο δικτύου, δομημένη καλωδίωση, καλωδίωση, καλώδια δικτύου, Ethernet
  en: network cabling, network cable, structured cabling, ethernet, ethernet cable, LAN cable
  es: cable de red, cableado estructurado, ethernet, cable ethernet, RJ45
  et: võrgukaabel, struktuurkaabeldus, võrgukaablid, Ethernet, kaabeldus
  fi: verkkokaapeli, yleiskaapelointi, ethernet, ethernet-kaapeli, nettijohto, yleiskaapeloinnin, nettijohdon
  fr: câble réseau, câblage informatique, ethernet, câble ethernet, RJ45
  ga: cábla líonra, cáblú struchtúrtha
  hr: mrežni kabel, strukturno kabliranje, kabel za internet, UTP, ethernet
  hu: hálózati kábel, strukturált kábelezés, netkábel, UTP-kábel
  it: cavo di rete, cablaggio strutturato, ethernet, cavo ethernet, cavo LAN, cablaggio di rete
  lt: tinklo kabelis, struktūrizuotas kabeliavimas, interneto kabelis, Ethernet
  lv: tīkla kabelis, strukturētā kabeļu sistēma, interneta kabelis, Ethernet
  mt: kejbil tan-network, ethernet, kejbil, kejbils tan-network
  nl: netwerkkabel, ethernet, UTP-kabel, internetkabel
  pl: kabel sieciowy, okablowanie strukturalne, ethernet, kable sieciowe, skrętka, patchcord, skrętek
  pt: cabo de rede, cablagem estruturada, ethernet, cabo ethernet, RJ45
  ro: cablu de rețea, cablare structurată, ethernet, cabluri de rețea, cablu ethernet, cablu UTP
  sk: sieťový kábel, štruktúrovaná kabeláž, kábel k internetu, UTP, ethernet
  sl: omrežni kabel, strukturirano ožičenje, kabel za internet, UTP, ethernet
  sv: nätverkskabel, strukturerat kablage, ethernet, nätverkskablar, datakabel, nätverksuttag
  see: computer network, network equipment

digital divide:
  bg: цифрово разделение, цифрово приобщаване, интернет потребители
  cs: digitální propast, digitální vyloučení, uživatelé internetu
  da: digital kløft, digital inklusion, internetbrug
  de: digitale Kluft, digitale Teilhabe
  el: ψηφιακό χάσμα, ψηφιακή ένταξη
  en: digital divide, digital inclusion, digital exclusion, digital gap
  es: brecha digital, inclusión digital, exclusión digital, analfabetismo digital
  et: digilõhe, digitaalne kaasatus
  fi: digitaalinen kuilu, digiosallisuus, digiosallisuuden, digikuilu
  fr: inclusion numérique, exclusion numérique, illectronisme
  ga: deighilt dhigiteach, cuimsiú digiteach, úsáid idirlín
  hr: digitalni jaz, digitalna uključenost
  hu: digitális szakadék, digitális befogadás
  it: inclusione digitale, divario tecnologico, esclusione digitale, digital divide
  lt: skaitmeninė atskirtis, skaitmeninė įtrauktis
  lv: digitālā plaisa, digitālā iekļaušana
  mt: distakk diġitali, inklużjoni diġitali
  nl: digitale inclusie, digibeet, digitale uitsluiting
  pl: wykluczenie cyfrowe, włączenie cyfrowe
  pt: fosso digital, inclusão digital, exclusão digital, iliteracia digital
  ro: decalaj digital, incluziune digitală, excluziune digitală
  sk: digitálna priepasť, digitálne začlenenie, používanie internetu
  sl: digitalni razkorak, digitalna vključenost
  sv: digital klyfta, digitalt utanförskap
  see: internet access, digital skills, broadband coverage

telecom regulator:
  bg: регулатор на съобщенията, мрежова неутралност
  cs: regulátor telekomunikací, síťová neutralita
  da: telemyndighed, netneutralitet
  de: Telekommunikationsregulierung, Netzneutralität, Regulierungsbehörde für Telekommunikation
  el: ρυθμιστική αρχή τηλεπικοινωνιών, ουδετερότητα δικτύου, ΕΕΤΤ
  en: telecom regulator, telecommunications regulation, net neutrality
  es: regulador de telecomunicaciones, neutralidad de la red, neutralidad de internet, CMT
  et: sideturu järelevalve, võrgu neutraalsus, TTJA
  fi: viestintäviranomainen, verkkoneutraliteetti, viestintäviranomaisen
  fr: régulateur des télécoms, neutralité du net, régulation des télécoms, ARCEP, neutralité d'internet
  ga: rialtóir teileachumarsáide, neodracht líonra
  hr: regulator telekomunikacija, mrežna neutralnost
  hu: hírközlési hatóság, hálózatsemlegesség
  it: autorità per le comunicazioni, neutralità della rete, AGCOM, net neutrality
  lt: ryšių reguliuotojas, tinklo neutralumas, RRT
  lv: sakaru regulators, tīkla neitralitāte, SPRK
  mt: regolatur tat-telekomunikazzjoni, newtralità tan-net, MCA
  nl: telecomtoezichthouder, netneutraliteit
  pl: regulator telekomunikacyjny, neutralność sieci
  pt: regulador das telecomunicações, neutralidade da rede, ANACOM, neutralidade da internet
  ro: autoritate de reglementare în comunicații, neutralitatea rețelei, ANCOM
  sk: regulátor telekomunikácií, sieťová neutralita
  sl: regulator telekomunikacij, nevtralnost omrežja
  sv: telemyndighet, nätneutralitet
  see: telecommunications, radio spectrum

edge computing:
  bg: периферни изчисления, изчисления в периферията, edge computing, edge
  cs: edge computing, výpočty na okraji sítě, edge, okrajové výpočty, výpočty na hraně
  da: edge computing, databehandling ved kanten
  de: Edge-Computing, Randdatenverarbeitung, Fog-Computing
  el: υπολογιστική παρυφών, υπολογιστική στα άκρα του δικτύου, edge computing, edge, υπολογιστική αιχμής
  en: edge computing, edge cloud, fog computing, multi-access edge computing, ?edge
  es: computación en el borde, computación perimetral, edge computing, ?edge, informática perimetral
  et: servtöötlus, servaarvutus, edge computing
  fi: reunalaskenta, edge computing
  fr: informatique en périphérie, edge computing, informatique de périphérie, edge, calcul en périphérie
  ga: ríomhaireacht imeallach, ríomhaireacht imill
  hr: računalstvo na rubu, rubno računalstvo, edge computing, edge
  hu: peremhálózati számítástechnika, peremszámítás, edge computing
  it: edge computing, elaborazione ai margini della rete, ?edge
  lt: tinklo paribio kompiuterija, paribio kompiuterija, edge computing, kraštinė kompiuterija, edge
  lv: perifērdatošana, malu skaitļošana, edge computing
  mt: edge computing, computing fit-tarf
  nl: edge computing, randcomputing
  pl: przetwarzanie brzegowe, obliczenia na krawędzi, edge computing, edge, przetwarzanie na brzegu, chmura brzegowa
  pt: computação periférica, computação de borda, edge computing, ?edge, computação na periferia
  ro: calcul la margine, edge computing, tehnologia edge, ?edge
  sk: edge computing, výpočty na okraji siete, hraničné výpočty, edge
  sl: računalništvo na robu, robno računalništvo, edge computing, edge
  sv: kantdatabehandling, edge computing, edge-beräkning
  see: edge node, Internet of Things, cloud computing

edge node:
  bg: периферен възел, периферен център за данни, крайно устройство
  cs: edge server, okrajový uzel, edge datacentrum
  da: edge-server, edge-datacenter, edge-datacentre
  de: Edge-Server, Edge-Knoten, Edge-Rechenzentrum
  el: κόμβος παρυφών, διακομιστής παρυφών
  en: edge node, edge server, edge data centre, edge device
  es: nodo de borde, servidor perimetral, centro de datos de proximidad
  et: servasõlm, serva andmekeskus
  fi: reunapalvelin, reunasolmu, reunadatakeskus, reunapalvelimen, reunadatakeskuksen
  fr: nœud de périphérie, serveur edge, centre de données de proximité
  ga: nód imeallach, freastalaí imill
  hr: rubni čvor, rubni poslužitelj
  hu: peremcsomópont, peremhálózati szerver, peremcsomópontok
  it: nodo edge, server edge, data center di prossimità
  lt: paribio mazgas, paribio serveris
  lv: perifērijas mezgls, perifērijas serveris
  mt: node fit-tarf, server edge
  nl: edge-node, edge-server, edge-datacenter
  pl: węzeł brzegowy, serwer brzegowy
  pt: nó periférico, servidor periférico, centro de dados de proximidade
  ro: nod edge, server edge, centru de date la margine
  sk: edge server, okrajový uzol, edge dátové centrum
  sl: robno vozlišče, robni strežnik
  sv: kantnod, edge-server, lokalt datacenter
  see: edge computing, data centre, IoT gateway

Internet of Things:
  bg: интернет на нещата, IoT, интернет на предметите
  cs: internet věcí, IoT
  da: tingenes internet, internet of things, IoT
  de: Internet der Dinge, IoT, vernetzte Geräte
  el: διαδίκτυο των πραγμάτων, IoT, ίντερνετ των πραγμάτων, ΔτΠ
  en: Internet of Things, IoT, connected things, smart objects, connected objects
  es: internet de las cosas, IoT, internet of things, objetos conectados, IdC
  et: asjade internet, värkvõrk, IoT, nutistu, esemevõrk, värkvõrgu, esemevõrgu
  fi: esineiden internet, IoT
  fr: internet des objets, objets connectés, IOT, IdO, objets intelligents
  ga: idirlíon na nithe, idirlíon na rudaí nithiúla, IoT
  hr: internet stvari, IoT
  hu: dolgok internete, IoT
  it: internet delle cose, IoT, internet of things, oggetti connessi, internet degli oggetti
  lt: daiktų internetas, IoT
  lv: lietu internets, IoT
  mt: internet tal-oġġetti, IoT, Internet of Things
  nl: internet der dingen, internet of things, IoT
  pl: internet rzeczy, IoT
  pt: internet das coisas, IoT, internet of things, objetos conectados, objetos inteligentes
  ro: internetul obiectelor, internetul lucrurilor, IoT, internet of things, obiecte conectate
  sk: internet vecí, IoT
  sl: internet stvari, IoT
  sv: sakernas internet, IoT, uppkopplade saker
  see: IoT platform, sensor, edge computing

IoT platform:
  bg: IoT платформа, платформа за интернет на нещата
  cs: IoT platforma, platforma internetu věcí
  da: IoT-platform
  de: IoT-Plattform, Plattform für vernetzte Geräte
  el: πλατφόρμα IoT, πλατφόρμα διαδικτύου των πραγμάτων
  en: IoT platform, Internet of Things platform, IoT cloud
  es: plataforma IoT, plataforma de internet de las cosas
  et: IoT platvorm, asjade interneti platvorm
  fi: IoT-alusta, esineiden internetin alusta
  fr: plateforme IoT, plateforme d'objets connectés
  ga: ardán IoT
  hr: IoT platforma, platforma za internet stvari
  hu: IoT-platform
  it: piattaforma IoT
  lt: IoT platforma, daiktų interneto platforma
  lv: IoT platforma, lietu interneta platforma
  mt: pjattaforma IoT
  nl: IoT-platform
  pl: platforma IoT, platforma internetu rzeczy
  pt: plataforma IoT, plataforma de internet das coisas
  ro: platformă IoT
  sk: IoT platforma, platforma internetu vecí
  sl: platforma IoT, platforma za internet stvari
  sv: IoT-plattform
  see: Internet of Things, device management, sensor data

IoT device:
  bg: IoT устройство, свързано устройство, умно устройство
  cs: IoT zařízení, chytré zařízení, připojené zařízení
  da: IoT-enhed, intelligent enhed, forbundet enhed
  de: IoT-Gerät, smartes Gerät, vernetztes Gerät
  el: συσκευή IoT, έξυπνη συσκευή, συνδεδεμένη συσκευή
  en: IoT device, smart device, connected device
  es: dispositivo IoT, dispositivo inteligente, dispositivo conectado
  et: IoT seade, nutiseade, ühendatud seade, nutiseadmed, IoT seadmed
  fi: IoT-laite, älylaite, verkkoon kytketty laite
  fr: objet connecté, appareil connecté, dispositif IoT
  ga: gléas IoT, gléas cliste, gléas nasctha, gléasanna cliste
  hr: IoT uređaj, pametni uređaj, povezani uređaj
  hu: IoT-eszköz, okoseszköz, összekapcsolt eszköz
  it: dispositivo IoT, dispositivo intelligente, dispositivo connesso, oggetti intelligenti, dispositivi smart
  lt: IoT įrenginys, išmanusis įrenginys, susietasis gaminys, išmanieji įrenginiai
  lv: IoT ierīce, viedierīce, savienota ierīce, gudrā ierīce
  mt: apparat IoT, apparat intelliġenti, apparat konness, smart device, apparati intelliġenti
  nl: IoT-apparaat, slim apparaat, verbonden apparaat
  pl: urządzenie IoT, inteligentne urządzenie, urządzenie podłączone do sieci
  pt: dispositivo IoT, dispositivo inteligente, dispositivo conectado, aparelho conectado
  ro: dispozitiv IoT, dispozitiv inteligent, dispozitiv conectat
  sk: IoT zariadenie, inteligentné zariadenie, pripojené zariadenie
  sl: naprava IoT, pametna naprava, povezana naprava
  sv: IoT-enhet, smart enhet, uppkopplad produkt
  see: Internet of Things, sensor, smart home

sensor:
  bg: сензор, датчик, сензори, детектор, датчици
  cs: senzor, čidlo, snímač, detektor, čidel
  da: sensor, sensorer, føler, målesensor, detektor
  de: Sensor, Sensoren, Messfühler, Sensorik, Fühler, Messsensor
  el: αισθητήρας, αισθητήρες, sensor, μετρητής αισθητήρας
  en: sensor, sensors, detector, ?probe
  es: sensor, sensores, sonda, ?detector
  et: andur, sensor, andurid
  fi: anturi, sensori, tunnistin, mittausanturi, tunnistimen
  fr: capteur, capteurs, détecteur, sonde
  ga: braiteoir, braiteoirí, braiteora
  hr: senzor, osjetnik, senzori, detektor, senzorika, osjetnici
  hu: érzékelő, szenzor, jeladó
  it: sensore, sensori, sonda, rilevatore, sensoristica
  lt: jutiklis, jutikliai, daviklis, sensorius
  lv: sensors, sensori, devējs, detektors
  mt: sensur, sensuri, senser, sensors, sensor
  nl: sensor, sensoren, meetsensor, sensoriek, slimme sensor
  pl: czujnik, czujniki, sensor, detektor, czujka, czujek
  pt: sensor, sensores, ?sonda, detetor
  ro: senzor, senzori, ?sondă, ?detector, detectoare
  sk: senzor, snímač, čidlo, detektor
  sl: senzor, tipalo, senzorji, senzorika, detektor
  sv: sensor, sensorer, givare, mätsensor, detektor, mätsensorer
  see: sensor data, sensor network, Internet of Things

sensor data:
  bg: данни от сензори, сензорни данни
  cs: data ze senzorů, senzorová data
  da: sensordata
  de: Sensordaten, Messdaten von Sensoren
  el: δεδομένα αισθητήρων
  en: sensor data, IoT data, sensor readings
  es: datos de sensores
  et: andurite andmed, sensorandmed
  fi: anturidata, sensoridata
  fr: données de capteurs, données IoT
  ga: sonraí braiteora
  hr: podaci senzora, senzorski podaci
  hu: szenzoradatok, érzékelőadatok
  it: dati dei sensori, dati da sensori
  lt: jutiklių duomenys, sensorių duomenys
  lv: sensoru dati
  mt: data mis-sensuri
  nl: sensordata, sensorgegevens
  pl: dane z czujników, dane sensoryczne
  pt: dados de sensores
  ro: date de la senzori
  sk: údaje zo senzorov, senzorové dáta
  sl: podatki senzorjev, senzorski podatki
  sv: sensordata
  see: sensor, real-time data, telemetry

sensor network:
  bg: сензорна мрежа, мрежа от сензори
  cs: senzorová síť, síť senzorů
  da: sensornetværk
  de: Sensornetzwerk, Sensornetz
  el: δίκτυο αισθητήρων
  en: sensor network, wireless sensor network
  es: red de sensores
  et: sensorvõrk, andurivõrk, sensorvõrgu, andurivõrgu
  fi: anturiverkko, sensoriverkko
  fr: réseau de capteurs
  ga: líonra braiteoirí
  hr: senzorska mreža, mreža senzora
  hu: szenzorhálózat, érzékelőhálózat, szenzorhálózatok, érzékelőhálózatok
  it: rete di sensori
  lt: jutiklių tinklas
  lv: sensoru tīkls
  mt: network ta' sensuri
  nl: sensornetwerk
  pl: sieć czujników, sieć sensorowa
  pt: rede de sensores
  ro: rețea de senzori
  sk: senzorová sieť, sieť senzorov
  sl: senzorsko omrežje
  sv: sensornätverk, sensornät
  see: sensor, LoRaWAN, environmental monitoring

temperature sensor:
  bg: температурен датчик, сензор за влажност, термометър, влагомер, температурен сензор, термометри
  cs: teplotní čidlo, senzor vlhkosti, teploměr, vlhkoměr, teplotní senzor, teplotních čidel
  da: temperatursensor, temperaturføler, fugtsensor, termometer
  de: Temperatursensor, Temperaturfühler, Feuchtesensor, Thermometer
  el: αισθητήρας θερμοκρασίας, αισθητήρας υγρασίας, θερμόμετρο
  en: temperature sensor, humidity sensor, thermometer
  es: sensor de temperatura, sensor de humedad, sonda de temperatura
  et: temperatuuriandur, niiskusandur, termomeeter, kraadiklaas
  fi: lämpötila-anturi, kosteusanturi
  fr: capteur de température, capteur d'humidité, sonde de température
  ga: braiteoir teochta, braiteoir taise, teirmiméadar
  hr: senzor temperature, senzor vlage, termometar, vlagomjer, temperaturni senzor, toplomjer
  hu: hőmérséklet-érzékelő, páratartalom-érzékelő, hőmérő
  it: sensore di temperatura, sensore di umidità, sonda di temperatura, termometro digitale, termometro
  lt: temperatūros jutiklis, drėgmės jutiklis, termometras
  lv: temperatūras sensors, mitruma sensors, termometrs
  mt: sensur tat-temperatura, sensur tal-umdità, termometru
  nl: temperatuursensor, vochtsensor, thermometer
  pl: czujnik temperatury, czujnik wilgotności, termometr, higrometr
  pt: sensor de temperatura, sensor de humidade, sonda de temperatura, termómetro
  ro: senzor de temperatură, senzor de umiditate, termometru digital
  sk: snímač teploty, teplotný senzor, senzor vlhkosti, teplomer, vlhkomer
  sl: temperaturni senzor, senzor temperature, senzor vlage, termometer, vlagomer, temperaturna sonda
  sv: temperaturgivare, temperatursensor, fuktsensor, temperatursensorer, fuktsensorer, termometer
  see: sensor, temperature

motion sensor:
  bg: датчик за движение, сензор за присъствие
  cs: pohybové čidlo, detektor pohybu, čidlo pohybu, pohybový senzor, pohybových čidel
  da: bevægelsessensor, tilstedeværelsessensor
  de: Bewegungsmelder, Bewegungssensor, Präsenzmelder
  el: αισθητήρας κίνησης, αισθητήρας παρουσίας, ανιχνευτής κίνησης
  en: motion sensor, motion detector, presence detector, movement sensor
  es: sensor de movimiento, detector de presencia, detector de movimiento
  et: liikumisandur, kohalolekuandur
  fi: liiketunnistin, läsnäolotunnistin, liiketunnistimen, läsnäolotunnistimen
  fr: détecteur de mouvement, détecteur de présence, capteur de mouvement
  ga: braiteoir gluaisne, braiteoir láithreachta
  hr: senzor pokreta, detektor pokreta
  hu: mozgásérzékelő, jelenlét-érzékelő
  it: sensore di movimento, rilevatore di presenza, rilevatore di movimento, sensori di presenza
  lt: judesio jutiklis, buvimo jutiklis
  lv: kustības sensors, klātbūtnes sensors
  mt: sensur tal-moviment, ditekter tal-preżenza
  nl: bewegingssensor, bewegingsmelder, aanwezigheidssensor
  pl: czujnik ruchu, czujnik obecności, czujka ruchu
  pt: sensor de movimento, detetor de presença, detetor de movimento
  ro: senzor de mișcare, senzor de prezență, detector de mișcare
  sk: pohybový senzor, snímač pohybu, detektor pohybu
  sl: senzor gibanja, senzor prisotnosti
  sv: rörelsesensor, rörelsedetektor, närvarogivare, rörelsevakt, rörelsesensorer
  see: sensor, alarm system, smart home

people counting:
  bg: броене на хора, брояч на посетители
  cs: počítání osob, počítadlo osob, sčítání chodců
  da: persontælling, fodgængertælling
  de: Personenzählung, Besucherzähler, Passantenfrequenz
  el: καταμέτρηση ατόμων, μετρητής επισκεπτών
  en: people counting, footfall counter, occupancy counter, people counter, visitor counter, count people
  es: conteo de personas, contador de personas, afluencia peatonal, contar personas, aforo de personas, control de aforo
  et: inimeste loendamine, külastajate loendur, inimeste loendamise
  fi: henkilölaskenta, jalankulkijalaskenta
  fr: comptage de personnes, compteur de passage, comptage de piétons, compteur de visiteurs, compteurs de personnes
  ga: comhaireamh daoine
  hr: brojanje ljudi, brojač posjetitelja
  hu: személyszámlálás, látogatószámláló
  it: conteggio persone, contapersone, conta persone, conteggio passaggi
  lt: žmonių skaičiavimas, lankytojų skaitiklis
  lv: cilvēku skaitīšana, apmeklētāju skaitītājs
  mt: għadd tan-nies
  nl: personentelling, bezoekerstelling, passantentelling
  pl: zliczanie osób, licznik osób, natężenie ruchu pieszych, liczenie ludzi, liczenie osób
  pt: contagem de pessoas, contador de pessoas, contar pessoas, contador de visitantes
  ro: numărarea persoanelor, contor de persoane
  sk: počítanie osôb, počítadlo návštevníkov
  sl: štetje ljudi, števec obiskovalcev
  sv: personräkning, besöksräknare, fotgängarräkning
  see: sensor, visitor numbers, traffic count

LoRaWAN:
  bg: LoRaWAN, LPWAN, NB-IoT
  cs: LoRaWAN, LPWAN, NB-IoT, Sigfox
  da: LoRaWAN, LPWAN, NB-IoT
  de: LoRaWAN, LPWAN, NB-IoT, Funknetz für Sensoren
  el: LoRaWAN, LPWAN, NB-IoT
  en: LoRaWAN, LPWAN, NB-IoT, low-power network
  es: LoRaWAN, LPWAN, NB-IoT, red de bajo consumo, LoRa, Sigfox
  et: LoRaWAN, LPWAN, NB-IoT
  fi: LoRaWAN, LPWAN, NB-IoT
  fr: LoRaWAN, LPWAN, NB-IoT, réseau bas débit, LoRa, Sigfox
  ga: LoRaWAN, LPWAN, NB-IoT
  hr: LoRaWAN, LPWAN, NB-IoT
  hu: LoRaWAN, LPWAN, NB-IoT
  it: LoRaWAN, LPWAN, NB-IoT, LoRa, Sigfox
  lt: LoRaWAN, LPWAN, NB-IoT
  lv: LoRaWAN, LPWAN, NB-IoT
  mt: LoRaWAN, LPWAN, NB-IoT
  nl: LoRaWAN, LPWAN, NB-IoT
  pl: LoRaWAN, LPWAN, NB-IoT
  pt: LoRaWAN, LPWAN, NB-IoT, LoRa, Sigfox
  ro: LoRaWAN, LPWAN, NB-IoT, LoRa, Sigfox
  sk: LoRaWAN, LPWAN, NB-IoT, Sigfox
  sl: LoRaWAN, LPWAN, NB-IoT
  sv: LoRaWAN, LPWAN, NB-IoT
  see: sensor network, Internet of Things, IoT gateway

short-range radio:
  bg: Bluetooth, NFC, Zigbee, безконтактна комуникация, блутут
  cs: Bluetooth, NFC, Zigbee, bezkontaktní komunikace, bezdrátový, bezkontaktní
  da: Bluetooth, NFC, Zigbee, nærfeltskommunikation
  de: Bluetooth, NFC, Zigbee, Nahfeldkommunikation
  el: Bluetooth, NFC, Zigbee, επικοινωνία κοντινού πεδίου
  en: Bluetooth, NFC, Zigbee, near-field communication
  es: Bluetooth, NFC, Zigbee, comunicación de campo cercano
  et: Bluetooth, NFC, Zigbee, lähiväljaside
  fi: Bluetooth, NFC, Zigbee, lähikenttäviestintä
  fr: Bluetooth, NFC, Zigbee, communication en champ proche
  ga: Bluetooth, NFC, Zigbee, cumarsáid neasréimse
  hr: Bluetooth, NFC, Zigbee, komunikacija kratkog dometa
  hu: Bluetooth, NFC, Zigbee, közeli kommunikáció
  it: Bluetooth, NFC, Zigbee, comunicazione in prossimità
  lt: Bluetooth, NFC, Zigbee, artimojo lauko ryšys
  lv: Bluetooth, NFC, Zigbee, tuvlauka sakari
  mt: Bluetooth, NFC, Zigbee
  nl: Bluetooth, NFC, Zigbee, near-field communication
  pl: Bluetooth, NFC, Zigbee, komunikacja bliskiego zasięgu, bezprzewodowy, płatność zbliżeniowa
  pt: Bluetooth, NFC, Zigbee, comunicação de campo próximo
  ro: Bluetooth, NFC, Zigbee, comunicare în câmp apropiat
  sk: Bluetooth, NFC, Zigbee, bezkontaktná komunikácia, bezdrôtový, bezkontaktný
  sl: Bluetooth, NFC, Zigbee, komunikacija kratkega dosega
  sv: Bluetooth, NFC, Zigbee, närfältskommunikation
  see: wireless internet, RFID, IoT device

RFID:
  bg: RFID, RFID етикет
  cs: radiofrekvenční identifikace, RFID čip
  da: radiofrekvensidentifikation, RFID-tag
  de: Funketikett, RFID-Chip, RFID-Tag
  el: RFID, ραδιοσυχνική αναγνώριση, ετικέτα RFID
  en: radio-frequency identification, RFID tag
  es: identificación por radiofrecuencia, etiqueta RFID
  et: RFID, raadiosagedustuvastus, RFID-kiip
  fi: radiotaajuinen etätunnistus, RFID-tunniste
  fr: radio-identification, étiquette RFID
  ga: RFID, aithint radaimhinicíochta
  hr: RFID, radiofrekvencijska identifikacija, RFID oznaka
  hu: rádiófrekvenciás azonosítás, RFID-címke
  it: identificazione a radiofrequenza, etichetta RFID
  lt: RFID, radijo dažninis atpažinimas, RFID žyma
  lv: RFID, radiofrekvences identifikācija, RFID birka
  mt: RFID, identifikazzjoni bil-frekwenza tar-radju
  nl: radiofrequentie-identificatie, RFID-tag
  pl: identyfikacja radiowa, znacznik RFID
  pt: identificação por radiofrequência, etiqueta RFID
  ro: identificare prin radiofrecvență, etichetă RFID
  sk: rádiofrekvenčná identifikácia, RFID čip
  sl: radiofrekvenčna identifikacija, oznaka RFID
  sv: radiofrekvensidentifiering, RFID-tagg
  see: barcode, asset tracking, short-range radio

MQTT:
  bg: MQTT, OPC UA, протокол за IoT
  cs: MQTT, OPC UA, IoT protokol
  da: MQTT, OPC UA, IoT-protokol
  de: MQTT, OPC UA, IoT-Protokoll
  el: MQTT, OPC UA, πρωτόκολλο IoT
  en: MQTT, OPC UA, IoT protocol
  es: MQTT, OPC UA, protocolo IoT
  et: MQTT, OPC UA, IoT protokoll
  fi: MQTT, OPC UA, IoT-protokolla
  fr: MQTT, OPC UA, protocole IoT
  ga: MQTT, OPC UA, prótacal IoT
  hr: MQTT, OPC UA, IoT protokol
  hu: MQTT, OPC UA, IoT-protokoll
  it: MQTT, OPC UA, protocollo IoT
  lt: MQTT, OPC UA, IoT protokolas
  lv: MQTT, OPC UA, IoT protokols
  mt: MQTT, OPC UA, protokoll IoT
  nl: MQTT, OPC UA, IoT-protocol
  pl: MQTT, OPC UA, protokół IoT
  pt: MQTT, OPC UA, protocolo IoT
  ro: MQTT, OPC UA, protocol IoT
  sk: MQTT, OPC UA, IoT protokol
  sl: MQTT, OPC UA, protokol IoT
  sv: MQTT, OPC UA, IoT-protokoll
  see: message broker, Internet of Things, network protocol

machine-to-machine communication:
  bg: комуникация между машини, M2M
  cs: komunikace mezi stroji, M2M
  da: maskine til maskine-kommunikation, M2M
  de: Maschinenkommunikation, M2M, Maschine-zu-Maschine-Kommunikation
  el: επικοινωνία μηχανής με μηχανή, M2M
  en: machine-to-machine communication, M2M
  es: comunicación máquina a máquina, M2M
  et: masinatevaheline side, M2M
  fi: koneiden välinen viestintä, M2M
  fr: communication machine à machine, M2M
  ga: cumarsáid meaisín le meaisín, M2M
  hr: komunikacija između strojeva, M2M
  hu: gépek közötti kommunikáció, M2M
  it: comunicazione macchina-macchina, M2M
  lt: mašinų tarpusavio ryšys, M2M
  lv: mašīnu savstarpējā saziņa, M2M
  mt: komunikazzjoni bejn il-magni, M2M
  nl: machine-naar-machinecommunicatie, M2M
  pl: komunikacja maszyna-maszyna, M2M
  pt: comunicação máquina a máquina, M2M
  ro: comunicare de la mașină la mașină, M2M
  sk: komunikácia medzi strojmi, M2M
  sl: komunikacija med stroji, M2M
  sv: maskin till maskin-kommunikation, M2M
  see: Internet of Things, machine data, SIM card

IoT gateway:
  bg: IoT шлюз, мрежов шлюз
  cs: IoT brána, síťová brána
  da: IoT-gateway, netværksgateway
  de: IoT-Gateway, Netzwerk-Gateway
  el: πύλη IoT, πύλη δικτύου
  en: IoT gateway, network gateway, edge gateway
  es: pasarela IoT, pasarela de red
  et: IoT lüüs, võrgulüüs
  fi: IoT-yhdyskäytävä, verkon yhdyskäytävä
  fr: passerelle IoT, passerelle réseau
  ga: geata IoT, geata líonra
  hr: IoT pristupnik, mrežni pristupnik
  hu: IoT-átjáró, hálózati átjáró
  it: gateway IoT, gateway di rete
  lt: IoT sietuvas, tinklo sietuvas
  lv: IoT vārteja, tīkla vārteja
  mt: gateway IoT, gateway tan-network
  nl: IoT-gateway, netwerkgateway
  pl: brama IoT, brama sieciowa
  pt: gateway IoT, gateway de rede
  ro: gateway IoT, gateway de rețea
  sk: IoT brána, sieťová brána
  sl: prehod IoT, omrežni prehod
  sv: IoT-gateway, nätverksgateway
  see: edge node, LoRaWAN, Internet of Things

microcontroller:
  bg: микроконтролер, Arduino, Raspberry Pi, ESP32
  cs: mikrokontrolér, jednočip, Arduino, Raspberry Pi, ESP32
  da: mikrocontroller, Arduino, Raspberry Pi
  de: Mikrocontroller, Einplatinencomputer, Arduino, Raspberry Pi, ESP32
  el: μικροελεγκτής, Arduino, Raspberry Pi
  en: microcontroller, single-board computer, Arduino, Raspberry Pi
  es: microcontrolador, Arduino, Raspberry Pi
  et: mikrokontroller, Arduino, Raspberry Pi
  fi: mikro-ohjain, mikrokontrolleri, Arduino, Raspberry Pi, mikro-ohjaimen
  fr: microcontrôleur, nano-ordinateur, Arduino, Raspberry Pi
  ga: micririalaitheoir, Arduino, Raspberry Pi, micririalaitheoirí, micririalaitheora
  hr: mikrokontroler, Arduino, Raspberry Pi, ESP32
  hu: mikrovezérlő, mikrokontroller, Arduino, Raspberry Pi
  it: microcontrollore, Arduino, Raspberry Pi
  lt: mikrovaldiklis, Arduino, Raspberry Pi
  lv: mikrokontrolleris, Arduino, Raspberry Pi
  mt: mikrokontrollur, Arduino, Raspberry Pi
  nl: microcontroller, Arduino, Raspberry Pi
  pl: mikrokontroler, Arduino, Raspberry Pi, ESP32
  pt: microcontrolador, Arduino, Raspberry Pi
  ro: microcontroler, Arduino, Raspberry Pi
  sk: mikrokontrolér, Arduino, Raspberry Pi, ESP32
  sl: mikrokrmilnik, Arduino, Raspberry Pi, ESP32
  sv: mikrokontroller, enkortsdator, Arduino, Raspberry Pi, enkortsdatorer
  see: embedded system, electronics, sensor

actuator:
  bg: изпълнителен механизъм, задвижка
  cs: akční člen, aktuátor, servopohon
  da: aktuator
  de: Aktor, Stellantrieb, Aktorik
  el: ενεργοποιητής, μηχανισμός ενεργοποίησης
  en: actuator, servo drive
  es: actuador
  et: täitur, ajam
  fi: toimilaite, aktuaattori
  fr: actionneur, servomoteur
  ga: gníomhaitheoir, gníomhaitheoirí, gníomhaitheora
  hr: aktuator, izvršni član
  hu: aktuátor, beavatkozó szerv, működtető
  it: attuatore
  lt: vykdiklis, pavara
  lv: izpildmehānisms, aktuators
  mt: attwatur
  nl: actuator, stelaandrijving
  pl: siłownik, element wykonawczy
  pt: atuador
  ro: actuator, element de execuție
  sk: akčný člen, aktuátor, servopohon
  sl: aktuator, izvršilni člen
  sv: ställdon, aktuator
  see: sensor, industrial control system, automation

data logger:
  bg: регистратор на данни
  cs: datalogger, záznamník dat
  da: datalogger
  de: Datenlogger, Messstelle
  el: καταγραφικό δεδομένων
  en: data logger, measuring station
  es: registrador de datos
  et: andmelogger, mõõtejaam
  fi: dataloggeri, mittauspiste
  fr: enregistreur de données, point de mesure
  ga: logálaí sonraí, stáisiún tomhais
  hr: zapisivač podataka
  hu: adatgyűjtő eszköz
  it: registratore di dati, stazione di misura, data logger
  lt: duomenų kaupiklis
  lv: datu reģistrators, mērstacija
  mt: data logger, stazzjon tal-kejl
  nl: datalogger, meetpunt
  pl: rejestrator danych, punkt pomiarowy
  pt: registador de dados
  ro: înregistrator de date
  sk: záznamník údajov, datalogger
  sl: zapisovalnik podatkov
  sv: datalogger, mätpunkt
  see: sensor, telemetry, environmental monitoring

telemetry:
  bg: телеметрия, дистанционно отчитане, дистанционно наблюдение
  cs: telemetrie, dálkový odečet, dálkový monitoring
  da: telemetri, fjernaflæsning, fjernovervågning
  de: Telemetrie, Fernauslesung, Fernüberwachung
  el: τηλεμετρία, απομακρυσμένη παρακολούθηση
  en: telemetry, remote monitoring, remote reading
  es: telemetría, telelectura, monitorización remota, telecontrol, lectura remota
  et: telemeetria, kauglugemine, kaugjälgimine, kauglugemise, kaugjälgimise
  fi: telemetria, etäluenta, etävalvonta
  fr: télémétrie, télérelevé, télésurveillance technique, relevé à distance
  ga: teiliméadracht, cianmhonatóireacht
  hr: telemetrija, daljinsko očitanje, daljinski nadzor
  hu: telemetria, távleolvasás, távfelügyelet, telemetriák, távfelügyeleti
  it: telemetria, telelettura, monitoraggio remoto, lettura a distanza
  lt: telemetrija, nuotolinis nuskaitymas, nuotolinis stebėjimas
  lv: telemetrija, attālinātā nolasīšana, attālinātā uzraudzība
  mt: telemetrija, monitoraġġ mill-bogħod
  nl: telemetrie, uitlezen op afstand, bewaking op afstand
  pl: telemetria, zdalny odczyt, zdalny monitoring, odczyt zdalny
  pt: telemetria, telecontagem, monitorização remota, leitura remota, telegestão
  ro: telemetrie, citire la distanță, monitorizare la distanță
  sk: telemetria, diaľkový odpočet, diaľkové monitorovanie, telemetrií
  sl: telemetrija, daljinsko odčitavanje, daljinski nadzor
  sv: telemetri, fjärravläsning, fjärrövervakning
  see: sensor data, smart meter, condition monitoring

fill level sensor:
  bg: сензор за ниво, ниво на запълване
  cs: hladinový senzor, senzor zaplnění
  da: niveausensor, fyldningsgrad
  de: Füllstandsensor, Füllstandsmessung, Füllstand
  el: αισθητήρας στάθμης, αισθητήρας πληρότητας
  en: fill level sensor, level sensor, fill level
  es: sensor de nivel, sensor de llenado
  et: tasemeandur, täituvusandur
  fi: pinnankorkeusanturi, täyttöasteanturi
  fr: capteur de niveau, capteur de remplissage, taux de remplissage
  ga: braiteoir leibhéil
  hr: senzor razine, senzor popunjenosti
  hu: szintérzékelő, töltöttségérzékelő
  it: sensore di livello, sensore di riempimento
  lt: lygio jutiklis, užpildymo jutiklis
  lv: līmeņa sensors, piepildījuma sensors
  mt: sensur tal-livell
  nl: niveausensor, vulgraadsensor, vulgraad
  pl: czujnik poziomu, czujnik napełnienia
  pt: sensor de nível, sensor de enchimento
  ro: senzor de nivel, grad de umplere
  sk: snímač hladiny, senzor naplnenia
  sl: senzor nivoja, senzor napolnjenosti
  sv: nivågivare, nivåsensor, fyllnadsgrad, nivåsensorer
  see: sensor, waste container, water level

CO2 sensor:
  bg: сензор за CO2, газов датчик
  cs: čidlo CO2, detektor plynu
  da: CO2-måler, gassensor
  de: CO2-Sensor, Gassensor
  el: αισθητήρας CO2, ανιχνευτής αερίου
  en: CO2 sensor, gas sensor, air quality sensor
  es: sensor de CO2, detector de gas
  et: CO2-andur, gaasiandur
  fi: CO2-anturi, kaasuanturi, hiilidioksidimittari
  fr: capteur de CO2, détecteur de gaz
  ga: braiteoir CO2, braiteoir gáis
  hr: senzor CO2, detektor plina
  hu: CO2-érzékelő, gázérzékelő
  it: sensore di CO2, rilevatore di gas
  lt: CO2 jutiklis, dujų jutiklis
  lv: CO2 sensors, gāzes sensors
  mt: sensur tas-CO2, sensur tal-gass
  nl: CO2-meter, CO2-sensor, gassensor
  pl: czujnik CO2, czujnik gazu
  pt: sensor de CO2, detetor de gás
  ro: senzor de CO2, detector de gaz
  sk: senzor CO2, detektor plynu
  sl: senzor CO2, detektor plina
  sv: koldioxidmätare, CO2-sensor, gassensor, CO2-sensorer, gassensorer
  see: sensor, air quality, indoor air

asset tracking:
  bg: проследяване на активи, GPS тракер, тракер, локатор
  cs: sledování majetku, GPS lokátor, lokátor, tracker
  da: sporing af aktiver, GPS-tracker
  de: Asset-Tracking, GPS-Tracker, Ortung, GPS-Sender
  el: παρακολούθηση περιουσιακών στοιχείων, GPS tracker, εντοπιστής GPS
  en: GPS tracker, location tracking, ?tracker, track equipment
  es: localizador GPS, ?localizador, rastreador GPS, tracker, seguimiento de activos GPS, trackeres
  et: varade jälgimine, GPS-jälgija, varade jälgimise
  fi: omaisuuden paikannus, GPS-paikannin, GPS-seuranta
  fr: suivi d'actifs, traceur GPS, balise GPS, tracker
  ga: rianú sócmhainní, rianaire GPS
  hr: praćenje imovine, GPS lokator, lokator, tracker
  hu: eszközkövetés, GPS-nyomkövető
  it: tracciamento degli asset, localizzatore GPS, tracker GPS, GPS tracker
  lt: turto sekimas, GPS seklys
  lv: aktīvu izsekošana, GPS izsekotājs
  mt: traċċar tal-assi, tracker GPS
  nl: asset tracking, gps-tracker, plaatsbepaling van materieel
  pl: śledzenie zasobów, lokalizator GPS, lokalizator, tracker
  pt: rastreio de ativos, localizador GPS, GPS tracker, rastreador GPS, tracker
  ro: urmărirea activelor, localizator GPS, tracker GPS, GPS tracker
  sk: sledovanie majetku, GPS lokátor, lokátor, tracker
  sl: sledenje sredstvom, GPS sledilnik, sledilnik, tracker
  sv: spårning av tillgångar, GPS-spårare
  see: vehicle tracking, RFID, satellite navigation

webcam:
  bg: уеб камера, камера на живо, ?камера
  cs: webkamera, živá kamera, online kamera, kamery živě
  da: webcam, webkamera, livekamera
  de: Webcam, Live-Kamera, Kamera live
  el: διαδικτυακή κάμερα, κάμερα live, ?κάμερα, webcam, web κάμερα
  en: webcam, live camera, live cam, live webcam, web cam
  es: cámara web, webcam, webcams, cámaras en directo
  et: veebikaamera, kaamera
  fi: verkkokamera, web-kamera, webkamera, live-kamera, nettikamera
  fr: webcam, caméra en direct, caméra web
  ga: ceamara gréasáin, ceamaraí, ceamara beo
  hr: web kamera, kamera uživo, kamera
  hu: webkamera, élő kamera, webkamerák, webcam
  it: webcam, telecamera in diretta, telecamere live, web cam
  lt: internetinė kamera, interneto kamera, kamera
  lv: tīmekļa kamera, tiešraides kamera, kamera, webkamera
  mt: webcam, kamera onlajn, kamera, kameras live, webcams
  nl: webcam, livecamera, live camera
  pl: kamera internetowa, kamera na żywo, kamerka, kamery online, kamerka internetowa, kamerek, kamerek internetowych
  pt: câmara web, webcam, câmaras ao vivo, webcams
  ro: cameră web, cameră live, webcam, webcam live
  sk: webkamera, živá kamera, ?kamera, online kamera, kamery naživo
  sl: spletna kamera, kamera v živo, kamera
  sv: webbkamera, livekamera, webcam, webbkameran
  see: video streaming, video surveillance

device management:
  bg: управление на устройства, отдалечено управление на устройства
  cs: správa zařízení, vzdálená správa zařízení
  da: enhedsadministration
  de: Gerätemanagement
  el: διαχείριση συσκευών
  en: remote device management, over-the-air update
  es: gestión de dispositivos, actualización remota de dispositivos
  et: seadmete haldus
  fi: päätelaitehallinta
  fr: gestion des appareils, gestion de flotte d'appareils, gestion des terminaux
  ga: bainistíocht gléasanna
  hr: upravljanje uređajima
  hu: eszközfelügyelet, készülékkezelés, eszközfelügyeleti
  it: gestione dei dispositivi, gestione dispositivi
  lt: įrenginių valdymas
  lv: ierīču pārvaldība
  mt: ġestjoni tal-apparat
  nl: devicebeheer
  pl: zarządzanie urządzeniami
  pt: gestão de dispositivos, gerenciamento de dispositivos
  ro: gestionarea dispozitivelor, managementul dispozitivelor
  sk: správa zariadení
  sl: upravljanje naprav
  sv: fjärrhantering av enheter
  see: mobile device management, IoT platform, IT asset management

audiovisual equipment:
  bg: аудиовизуална техника, проектор, микрофон, слушалки, тонколона, озвучаване
  cs: audiovizuální technika, projektor, sluchátka, mikrofon, reproduktor, ozvučení, dataprojektor
  da: av-udstyr, projektor, headset, mikrofon, hovedtelefoner, højttaler
  de: Medientechnik, Beamer, Headset, Mikrofon, Projektor, Kopfhörer, Lautsprecher
  el: οπτικοακουστικός εξοπλισμός, προβολέας διαφανειών, μικρόφωνο, ακουστικά, ηχεία, προτζέκτορας, projector
  en: audiovisual equipment, projector, headset, microphone, loudspeaker, headphones, speakers
  es: equipo audiovisual, proyector, auriculares, micrófono, altavoces, equipo de sonido
  et: audiovisuaaltehnika, projektor, kõrvaklapid, mikrofon, kõlar, kõrvaklapp, helitehnika
  fi: av-laitteet, videotykki, kuulokkeet, mikrofoni, kaiutin, projektori, kaiuttimet
  fr: équipement audiovisuel, vidéoprojecteur, casque audio, microphone, ?micro, sono, ?casque
  ga: trealamh closamhairc, teilgeoir, cluasáin, micreafón, callairí, micreafóin, córas fuaime
  hr: audiovizualna oprema, projektor, slušalice, mikrofon, zvučnik, ozvučenje, zvučnici
  hu: audiovizuális eszköz, projektor, fejhallgató, mikrofon, hangszóró, kivetítő
  it: apparecchiature audiovisive, proiettore, cuffie, microfono, videoproiettore, microfoni, casse audio
  lt: garso ir vaizdo įranga, projektorius, ausinės, mikrofonas, kolonėlė, garso aparatūra
  lv: audiovizuālā tehnika, projektors, austiņas, mikrofons, skaļruņi, apskaņošana
  mt: tagħmir awdjoviżiv, projector, mikrofonu, spikers, speakers, headphones, sound system
  nl: audiovisuele apparatuur, beamer, headset, microfoon, projector, koptelefoon, luidspreker
  pl: sprzęt audiowizualny, projektor, słuchawki, mikrofon, rzutnik, głośnik, nagłośnienie
  pt: equipamento audiovisual, projetor, auscultadores, microfone, colunas de som, equipamento de som
  ro: echipamente audiovizuale, videoproiector, căști audio, microfon, proiector, ?boxe, microfoane
  sk: audiovizuálna technika, projektor, slúchadlá, mikrofón, reproduktor, ozvučenie, dataprojektor
  sl: avdiovizualna oprema, projektor, slušalke, mikrofon, zvočnik, ozvočenje
  sv: av-utrustning, projektor, headset, mikrofon, hörlurar, högtalare, videoprojektor
  see: video conferencing, meeting room, computer accessories

two-way radio:
  bg: радиостанция, радиовръзка
  cs: vysílačka, radiostanice, vysílaček
  da: walkie-talkie, radiokommunikation
  de: Funkgerät, Betriebsfunk, Walkie-Talkie
  el: ασύρματος, πομποδέκτης, ασύρματοι, CB
  en: two-way radio, walkie-talkie, professional mobile radio
  es: walkie-talkie, radio bidireccional, walkie
  et: raadiosaatja, raadioside, käsiraadio
  fi: radiopuhelin, radioviestintä, walkie-talkie, radiopuhelimet
  fr: talkie-walkie, radiocommunication professionnelle, radio professionnelle
  ga: raidió déthreo, siúlscéalaí
  hr: radiostanica, radioveza, walkie-talkie, voki toki
  hu: adóvevő, rádiókommunikáció
  it: ricetrasmittente, radio professionale, walkie talkie, radio ricetrasmittenti
  lt: radijo stotelė, radijo ryšys, racija
  lv: rācija, radiosakari
  mt: walkie-talkie, komunikazzjoni bir-radju
  nl: portofoon, mobilofoon, radiocommunicatie, walkietalkie
  pl: krótkofalówka, radiotelefon, łączność radiowa, radio CB, walkie-talkie, krótkofalówek
  pt: walkie talkie, radiocomunicações, rádio portátil
  ro: stație de emisie-recepție, radiocomunicații, stații radio, walkie talkie
  sk: vysielačka, rádiostanica, vysielačiek
  sl: ročna radijska postaja, radijske zveze, walkie-talkie, voki toki
  sv: kommunikationsradio, radiokommunikation, walkie-talkie, komradio, jaktradio
  see: emergency radio, telecommunications

antenna:
  bg: антена, радиопредавател, сателитна антена
  cs: anténa, vysílač, rozhlasový vysílač, satelitní anténa
  da: antenne, sendemast, parabol
  de: Antenne, Sendeanlage, ?Sender, Satellitenschüssel
  el: κεραία, πομπός
  en: antenna, transmitter, broadcast tower, ?aerial
  es: antena, transmisor, emisor de radio
  et: antenn, saatja, raadiomast, raadiomasti
  fi: antenni, lähetin, radiomasto, antennit, lautasantenni, lähettimen
  fr: antenne, émetteur radio, émetteur
  ga: aeróg, tarchuradóir, aeróige, aeróga, tarchuradóirí, tarchuradóra
  hr: antena, odašiljač, satelitska antena
  hu: antenna, adóállomás, műsorszóró adó, antennák, parabolaantenna, parabolaantennák
  it: antenna, trasmettitore, impianto radioelettrico
  lt: antena, siųstuvas
  lv: antena, raidītājs
  mt: antenna, trażmettitur
  nl: antenne, zendinstallatie, ?zender, antennes, schotelantenne
  pl: antena, nadajnik, antena satelitarna
  pt: antena, transmissor, emissor de rádio
  ro: antenă, emițător, stație de emisie
  sk: anténa, vysielač
  sl: antena, oddajnik, satelitska antena
  sv: antenn, radiosändare, sändarmast, parabol
  see: mobile mast, radio spectrum, radio and television

address book:
  bg: адресна книга, списък с контакти, имейл адрес, контакти
  cs: adresář kontaktů, kontakty, e-mailová adresa
  da: adressebog, kontaktliste, e-mailadresse, kontakter, kontaktoplysninger, mailadresse
  de: Adressbuch, Kontaktliste, E-Mail-Adresse, Kontakte, Kontaktdaten, Mailadresse
  el: βιβλίο διευθύνσεων, λίστα επαφών, διεύθυνση email, επαφές
  en: address book, contact list, email address, ?contacts, contact details
  es: libreta de direcciones, lista de contactos, dirección de correo, ?contactos, agenda de contactos
  et: aadressiraamat, kontaktiloend, e-posti aadress, kontaktid, aadressiraamatu
  fi: osoitekirja, yhteystietoluettelo, sähköpostiosoite, yhteystiedot, kontaktit
  fr: carnet d'adresses, liste de contacts, adresse e-mail, ?contacts, annuaire de contacts
  ga: leabhar seoltaí, liosta teagmhálaithe, seoladh ríomhphoist
  hr: adresar, popis kontakata, adresa e-pošte, kontakti
  hu: címlista, kapcsolati lista, e-mail-cím, névjegyek, kontaktok, e-mail-címek
  it: rubrica, elenco contatti, indirizzo email, ?contatti, agenda contatti
  lt: adresų knyga, kontaktų sąrašas, el. pašto adresas, kontaktai
  lv: adrešu grāmata, kontaktu saraksts, e-pasta adrese, kontakti
  mt: ktieb tal-indirizzi, lista ta' kuntatti, indirizz tal-email
  nl: adresboek, contactenlijst, e-mailadres, contacten, contactgegevens, mailadres
  pl: książka adresowa, lista kontaktów, adres e-mail, kontakty, książek adresowych
  pt: livro de endereços, lista de contactos, endereço de e-mail, ?contactos, agenda de contactos, contatos
  ro: agendă de contacte, listă de contacte, adresă de e-mail, ?contacte, agendă telefonică digitală, ?agendă
  sk: adresár kontaktov, zoznam kontaktov, e-mailová adresa, kontakt
  sl: imenik stikov, seznam stikov, e-poštni naslov, kontakti
  sv: adressbok, kontaktlista, e-postadress, kontaktuppgifter, mejladress, kontakter, adressböcker
  see: email, directory service

hotline:
  bg: гореща линия, информационен телефон, телефон за връзка, безплатен телефон
  cs: horká linka, infolinka, linka pomoci, telefon na podporu, horkých linek, infolinek
  da: hotline, telefonrådgivning, telefonlinje, hjælpelinje
  de: Hotline, Infotelefon, Servicenummer, Servicehotline, Infohotline
  el: τηλεφωνική γραμμή βοήθειας, γραμμή επικοινωνίας, γραμμή εξυπηρέτησης, τηλέφωνο επικοινωνίας
  en: hotline, information line, phone line, freephone, phone support
  es: línea de atención, teléfono de información, línea de ayuda, teléfono de atención, atención telefónica, línea gratuita, 900
  et: infotelefon, infoliin
  fi: neuvontapuhelin, palvelunumero, auttava puhelin, tukipuhelin, neuvontanumero, neuvontapuhelimen, tukipuhelimen
  fr: numéro vert, ligne d'assistance, permanence téléphonique, assistance téléphonique, numéros verts
  ga: beolíne
  hr: telefonska linija za pomoć, dežurni telefon, info telefon, besplatni telefon, info linija
  hu: forródrót, információs vonal, infóvonal, telefonos segélyvonal, forródrótok
  it: numero verde, linea telefonica di assistenza, linea diretta, assistenza telefonica
  lt: karštoji linija, informacijos telefonas, klientų linija, pagalbos telefonas
  lv: palīdzības tālrunis, informatīvais tālrunis, klientu tālrunis, uzziņu tālrunis
  mt: helpline, linja diretta, freephone
  nl: informatielijn, hotline, infolijn, servicenummer, klantennummer
  pl: infolinia, gorąca linia, numer infolinii, telefon do obsługi
  pt: linha de atendimento, número gratuito, linha de apoio ao cliente, linha gratuita, número verde, atendimento telefónico
  ro: linie telefonică de asistență, linie verde, număr gratuit, telverde, tel verde, telefon asistență, număr de asistență
  sk: infolinka, horúca linka, telefón na podporu, infoliniek
  sl: telefonska linija za pomoč, informacijska linija, brezplačna številka, klicna linija
  sv: hjälplinje, telefonrådgivning, telefonlinje, telefontjänst
  see: call centre, telephone number, counselling

web address:
  bg: уеб адрес, URL, хипервръзка, линк, адрес на сайт
  cs: webová adresa, URL, hypertextový odkaz, odkaz, adresa stránky
  da: webadresse, URL, hyperlink, link, internetadresse
  de: Webadresse, Internetadresse, URL, Hyperlink, Link, Domainadresse
  el: διεύθυνση ιστοσελίδας, URL, υπερσύνδεσμος, link, σύνδεσμος, λινκ
  en: web address, URL, hyperlink, ?link, internet address, website address
  es: dirección web, URL, enlace web, hipervínculo, ?enlace, link, dirección de internet
  et: veebiaadress, URL, hüperlink, link, lingid, veebilink
  fi: verkko-osoite, URL, hyperlinkki, linkki, nettiosoite, verkkosivun osoite, hyperlinkin
  fr: adresse web, URL, lien hypertexte, adresse internet, ?lien, lien web
  ga: seoladh gréasáin, URL, hipearnasc, nasc, naisc
  hr: web adresa, URL, poveznica, hiperveza, link, adresa stranice
  hu: webcím, URL, hiperhivatkozás, linkek, internetcím, link, webcímek
  it: indirizzo web, URL, collegamento ipertestuale, ?link, indirizzo internet, ?collegamento
  lt: interneto adresas, URL, saitas, hipersaitas, nuoroda
  lv: tīmekļa adrese, URL, hipersaite, saite, links, hipersaišu, saišu
  mt: indirizz tal-web, URL, ħolqa, link, links, ħoloq
  nl: webadres, URL, hyperlink, link, internetadres
  pl: adres internetowy, URL, hiperłącze, link, adres strony
  pt: endereço web, URL, hiperligação, link, links, endereço de site, endereço de internet
  ro: adresă web, URL, hyperlink, ?link, ?linkuri, adresă de internet, adrese web
  sk: webová adresa, URL, hypertextový odkaz, odkaz na web, adresa stránky
  sl: spletni naslov, URL, hiperpovezava, povezava do strani, link, naslov strani
  sv: webbadress, URL, hyperlänk, länk, webblänk, internetadress
  see: website, domain name

research network:
  bg: образователна мрежа, научноизследователска мрежа, eduroam
  cs: akademická síť, národní výzkumná síť, eduroam
  da: forskningsnet, eduroam
  de: Wissenschaftsnetz, Forschungsnetz, eduroam, Forschungsverbund
  el: ακαδημαϊκό δίκτυο, ερευνητικό δίκτυο, eduroam
  en: research network, academic network, NREN, eduroam
  es: red académica, red de investigación, eduroam
  et: teadusvõrk, haridusvõrk, eduroam, teadusvõrgu, haridusvõrgu
  fi: tutkimusverkko, korkeakouluverkko, eduroam
  fr: réseau de la recherche, réseau national de l'enseignement et de la recherche, eduroam
  ga: líonra taighde, líonra acadúil, eduroam
  hr: akademska mreža, istraživačka mreža, eduroam
  hu: kutatói hálózat, akadémiai hálózat, eduroam
  it: rete della ricerca, rete accademica, eduroam
  lt: akademinis tinklas, mokslo ir studijų tinklas, eduroam
  lv: akadēmiskais tīkls, pētniecības tīkls, eduroam
  mt: network tar-riċerka, network akkademiku, eduroam
  nl: onderzoeksnetwerk, academisch netwerk, eduroam
  pl: sieć akademicka, sieć naukowa, eduroam
  pt: rede académica, rede de investigação, eduroam
  ro: rețea academică, rețea de cercetare, eduroam
  sk: akademická sieť, výskumná sieť, eduroam
  sl: akademsko omrežje, raziskovalno omrežje, eduroam
  sv: forskningsnät, universitetsnätverk, eduroam
  see: research infrastructure, university, computer network

government network:
  bg: държавна мрежа, мрежа на администрацията
  cs: síť veřejné správy, krajská síť, vládní síť
  da: statens netværk, myndighedsnetværk
  de: Verwaltungsnetz, Behördennetz, Netze des Bundes
  el: δίκτυο δημόσιας διοίκησης, κυβερνητικό δίκτυο
  en: government network, public administration network
  es: red de la administración, red gubernamental
  et: riigivõrk, riigiasutuste võrk, riigivõrgu, riigiasutuste võrgu
  fi: hallinnon verkko
  fr: réseau interministériel, réseau des administrations
  ga: líonra rialtais
  hr: mreža državne uprave, vladina mreža
  hu: kormányzati hálózat, közigazgatási hálózat
  it: rete della pubblica amministrazione, rete pubblica di connettività
  lt: valstybinis ryšių tinklas, valdžios tinklas
  lv: valsts pārvaldes tīkls, valdības tīkls
  mt: network tal-gvern
  nl: overheidsnetwerk, rijksnetwerk
  pl: sieć administracji publicznej, sieć rządowa
  pt: rede da administração pública, rede governamental
  ro: rețea guvernamentală, rețeaua administrației publice
  sk: sieť verejnej správy, vládna sieť
  sl: omrežje državne uprave, vladno omrežje
  sv: myndighetsnätverk, statligt nät
  see: public administration, wide area network

community network:
  bg: общностна мрежа, свободна мрежа
  cs: komunitní síť
  da: lokalt bredbåndsfællesskab, fællesnet
  de: Bürgernetz, Gemeinschaftsnetz, freies Funknetz
  el: κοινοτικό δίκτυο, ασύρματο κοινοτικό δίκτυο
  en: community network, community broadband, mesh network
  es: red comunitaria, red libre, red en malla
  et: kogukonnavõrk, kogukonnavõrgu
  fi: kyläverkko, yhteisöverkko
  fr: réseau communautaire, réseau maillé
  ga: líonra pobail, mogall-líonra, mogall-líonraí
  hr: mreža zajednice, isprepletena mreža
  hu: mesh hálózat, közösségi internethálózat
  it: rete comunitaria, rete mesh
  lt: bendruomenės tinklas, tinklinė topologija
  lv: kopienas tīkls, režģtīkls
  mt: network tal-komunità
  nl: buurtnetwerk, mesh-netwerk
  pl: sieć kratowa, sieć mesh, sieć obywatelska
  pt: rede comunitária, rede em malha
  ro: rețea comunitară, rețea mesh
  sk: komunitná sieť, mesh sieť
  sl: skupnostno omrežje, zankasto omrežje
  sv: byanät, byalag för fiber, meshnät
  see: public wifi, broadband, fibre optic

broadband funding:
  bg: финансиране на широколентов интернет
  cs: dotace na vysokorychlostní internet
  da: bredbåndspulje, tilskud til bredbånd
  de: Breitbandförderung, Gigabitförderung
  el: χρηματοδότηση ευρυζωνικότητας, κουπόνι ευρυζωνικότητας
  en: broadband funding, broadband subsidy, broadband voucher
  es: ayudas a la banda ancha, bono digital de conectividad
  et: lairibatoetus, lairibatoetused
  fi: laajakaistatuki, laajakaistatuen
  fr: subvention haut débit, financement du très haut débit
  ga: maoiniú leathanbhanda, deontas leathanbhanda
  hr: potpora za širokopojasni internet
  hu: szélessávú támogatás, internettámogatás
  it: contributi banda larga, voucher banda larga, voucher connettività
  lt: plačiajuosčio ryšio finansavimas
  lv: platjoslas finansējums, platjoslas atbalsts
  mt: finanzjament għall-broadband
  nl: breedbandsubsidie
  pl: dofinansowanie internetu szerokopasmowego
  pt: apoio à banda larga, financiamento da banda larga
  ro: finanțare pentru bandă largă
  sk: dotácia na širokopásmový internet
  sl: sofinanciranje širokopasovnih omrežij
  sv: bredbandsstöd
  see: broadband, fibre optic

unified communications:
  bg: унифицирани комуникации, бизнес комуникация
  cs: sjednocená komunikace, firemní komunikace
  da: unified communications, virksomhedskommunikation
  de: Unified Communications, Unternehmenskommunikation, UCaaS
  el: ενοποιημένες επικοινωνίες, επιχειρησιακή επικοινωνία
  en: unified communications, business communications, UCaaS
  es: comunicaciones unificadas, comunicaciones empresariales
  et: ühtne side, ärisuhtluslahendus, ärisuhtluslahendused
  fi: yhtenäisviestintä, yritysviestintäratkaisu
  fr: communications unifiées, communication d'entreprise unifiée
  ga: cumarsáid aontaithe
  hr: objedinjene komunikacije, poslovna komunikacija
  hu: egységesített kommunikáció, vállalati kommunikáció
  it: comunicazioni unificate, comunicazione unificata
  lt: suvienytosios komunikacijos, verslo komunikacija
  lv: vienotā saziņa, vienotās komunikācijas
  mt: komunikazzjonijiet unifikati
  nl: unified communications, geïntegreerde communicatie
  pl: zunifikowana komunikacja, ujednolicona komunikacja
  pt: comunicações unificadas, comunicações empresariais
  ro: comunicații unificate
  sk: zjednotená komunikácia, firemná komunikácia
  sl: poenotene komunikacije, združene komunikacije
  sv: enhetlig kommunikation, företagskommunikation
  see: video conferencing, telephone system, instant messaging

smart building:
  bg: умна сграда
  cs: inteligentní budova, chytrá budova
  da: smart bygning, bygningsautomatik
  de: intelligentes Gebäude
  el: έξυπνο κτίριο, έξυπνα κτίρια
  en: smart building
  es: edificio smart, inmótica
  et: nutihoone
  fi: älykiinteistö
  fr: bâtiment intelligent
  ga: foirgneamh cliste
  hr: pametna zgrada
  hu: okosépület, okosépületek
  it: edificio smart
  lt: protingas pastatas
  lv: viedā ēka
  mt: bini intelliġenti, awtomazzjoni tal-bini
  nl: slim gebouw
  pl: inteligentny budynek, inteligentne budynki
  pt: edifício inteligente
  ro: clădire inteligentă
  sk: inteligentná budova
  sl: pametna stavba
  sv: smart byggnad, byggnadsautomation
  see: building automation, facility management, sensor

smart street lighting:
  bg: умно улично осветление, интелигентно осветление
  cs: chytré veřejné osvětlení, inteligentní osvětlení
  da: intelligent gadebelysning, smart belysning
  de: intelligente Straßenbeleuchtung, smarte Beleuchtung
  el: έξυπνος φωτισμός, έξυπνος οδοφωτισμός
  en: smart street lighting, smart lighting, connected lighting
  es: alumbrado inteligente, iluminación inteligente
  et: nutikas tänavavalgustus, tark valgustus
  fi: älykäs katuvalaistus, älyvalaistus, älyvalaistuksen
  fr: éclairage public intelligent, éclairage connecté
  ga: soilsiú sráide cliste, soilsiú cliste
  hr: pametna javna rasvjeta, pametna rasvjeta
  hu: okos közvilágítás, intelligens világítás
  it: illuminazione pubblica intelligente, illuminazione intelligente
  lt: išmanusis gatvių apšvietimas, išmanusis apšvietimas
  lv: viedais ielu apgaismojums, viedais apgaismojums
  mt: dawl intelliġenti fit-toroq, dawl intelliġenti
  nl: slimme straatverlichting, slimme verlichting
  pl: inteligentne oświetlenie uliczne, inteligentne oświetlenie
  pt: iluminação pública inteligente, iluminação inteligente
  ro: iluminat public inteligent, iluminat inteligent
  sk: inteligentné verejné osvetlenie, inteligentné osvetlenie
  sl: pametna javna razsvetljava, pametna razsvetljava
  sv: smart gatubelysning, smart belysning
  see: smart city, street lighting, Internet of Things

number portability:
  bg: преносимост на номера, смяна на оператор
  cs: přenos telefonního čísla, přenositelnost čísla, změna operátora
  da: nummerportabilitet, flytning af telefonnummer
  de: Rufnummernmitnahme, Rufnummernportierung
  el: φορητότητα αριθμού
  en: number portability, keep phone number, switch operator
  es: portabilidad numérica, portabilidad del número
  et: numbri liikuvus, numbri kaasavõtmine
  fi: numeronsiirto, numeron siirrettävyys, numeronsiirron
  fr: portabilité du numéro, conservation du numéro
  ga: iniomparthacht uimhreacha
  hr: prijenos telefonskog broja, prenosivost broja, promjena operatera, prijenos broja
  hu: számhordozás, számhordozhatóság
  it: portabilità del numero, cambio operatore
  lt: numerio perkėlimas, numerio išlaikymas
  lv: numura saglabāšana, numura pārcelšana
  mt: portabbiltà tan-numru
  nl: nummerbehoud, nummerportering
  pl: przeniesienie numeru, przenoszenie numerów, przenieść numer, zmiana operatora
  pt: portabilidade do número
  ro: portabilitatea numerelor, portarea numărului
  sk: prenos telefónneho čísla, prenositeľnosť čísla, zmena operátora
  sl: prenosljivost številk, prenos telefonske številke, zamenjava operaterja
  sv: nummerportabilitet, flytta telefonnummer
  see: telephone number, telecom operator

time server:
  bg: сървър за точно време, синхронизация на времето, NTP
  cs: časový server, synchronizace času, NTP
  da: tidsserver, tidssynkronisering, NTP
  de: Zeitserver, Zeitsynchronisation, NTP
  el: διακομιστής χρόνου, συγχρονισμός ώρας, NTP
  en: time server, time synchronisation, NTP
  es: servidor de tiempo, sincronización horaria, NTP
  et: ajaserver, aja sünkroonimine, NTP
  fi: aikapalvelin, ajan synkronointi, NTP, aikapalvelimen
  fr: serveur de temps, synchronisation horaire, NTP
  ga: freastalaí ama, sioncrónú ama, NTP
  hr: poslužitelj točnog vremena, sinkronizacija vremena, NTP
  hu: időszerver, időszinkronizálás, NTP
  it: server di tempo, sincronizzazione oraria, NTP
  lt: laiko serveris, laiko sinchronizavimas, NTP
  lv: laika serveris, laika sinhronizācija, NTP
  mt: server tal-ħin, sinkronizzazzjoni tal-ħin, NTP
  nl: tijdserver, tijdsynchronisatie, NTP
  pl: serwer czasu, synchronizacja czasu, NTP
  pt: servidor de tempo, sincronização horária, NTP
  ro: server de timp, sincronizarea timpului, NTP
  sk: časový server, synchronizácia času, NTP
  sl: časovni strežnik, sinhronizacija časa, NTP
  sv: tidsserver, tidssynkronisering, NTP
  see: network protocol, computer network

internet television:
  bg: интернет телевизия, IPTV, смарт телевизор, smart TV, телевизия през интернет
  cs: internetová televize, IPTV, chytrá televize, smart TV, televize přes internet
  da: internet-tv, IPTV, smart-tv
  de: Internetfernsehen, IPTV, Smart-TV
  el: διαδικτυακή τηλεόραση, IPTV, έξυπνη τηλεόραση
  en: internet television, IPTV, smart TV
  es: televisión por internet, IPTV, televisor inteligente
  et: internetitelevisioon, IPTV, nutiteler
  fi: netti-tv, IPTV, älytelevisio
  fr: télévision par internet, IPTV, télévision connectée
  ga: teilifís idirlín, IPTV, teilifís chliste
  hr: internetska televizija, IPTV, pametni televizor, smart TV, televizija preko interneta
  hu: internetes televízió, IPTV, okostévé
  it: televisione via internet, IPTV, smart TV
  lt: interneto televizija, IPTV, išmanusis televizorius
  lv: interneta televīzija, IPTV, viedtelevizors
  mt: televiżjoni bl-internet, IPTV, smart TV
  nl: internettelevisie, IPTV, smart-tv
  pl: telewizja internetowa, IPTV, telewizor smart, smart TV, telewizja przez internet
  pt: televisão por internet, IPTV, televisor inteligente
  ro: televiziune prin internet, IPTV, televizor inteligent
  sk: internetová televízia, IPTV, inteligentný televízor, smart TV, televízia cez internet
  sl: internetna televizija, IPTV, pametni televizor, smart TV, televizija prek interneta
  sv: internet-tv, IPTV, smart-tv
  see: streaming service, radio and television, broadband

voicemail:
  bg: гласова поща, телефонен секретар
  cs: hlasová schránka, záznamník, hlasových schránek
  da: telefonsvarer, voicemail
  de: Anrufbeantworter, Mailbox, Voicemail
  el: τηλεφωνητής, φωνητικό ταχυδρομείο
  en: voicemail, answering machine, voice message, voice mail, answerphone
  es: buzón de voz, contestador automático, mensaje de voz, contestador
  et: kõnepost, automaatvastaja, kõneposti
  fi: puhelinvastaaja, vastaaja
  fr: messagerie vocale, répondeur, boîte vocale
  ga: glórphost, gléas freagartha
  hr: govorna pošta, telefonska sekretarica
  hu: hangposta, üzenetrögzítő
  it: segreteria telefonica, casella vocale, ?segreteria, messaggio vocale
  lt: balso paštas, autoatsakiklis
  lv: balss pasts, automātiskais atbildētājs
  mt: voicemail, answering machine
  nl: voicemail, antwoordapparaat
  pl: poczta głosowa, automatyczna sekretarka
  pt: correio de voz, atendedor de chamadas, voice mail, gravador de chamadas
  ro: mesagerie vocală, robot telefonic, mesaj vocal, căsuță vocală
  sk: hlasová schránka, odkazovač, hlasových schránok
  sl: glasovna pošta, telefonski odzivnik
  sv: röstbrevlåda, telefonsvarare
  see: telephone, telephone system

smart speaker:
  bg: умен високоговорител, интелигентна тонколона
  cs: chytrý reproduktor
  da: smarthøjttaler
  de: smarter Lautsprecher, Smart Speaker
  el: έξυπνο ηχείο
  en: smart speaker, Alexa
  es: altavoz inteligente, Alexa, altavoces inteligentes
  et: nutikõlar
  fi: älykaiutin, älykaiuttimen
  fr: enceinte connectée, haut-parleur intelligent, Alexa
  ga: callaire cliste
  hr: pametni zvučnik
  hu: okoshangszóró
  it: altoparlante intelligente, smart speaker, Alexa, cassa intelligente, casse smart
  lt: išmanioji kolonėlė
  lv: viedais skaļrunis
  mt: speaker intelliġenti
  nl: slimme luidspreker, slimme speaker
  pl: inteligentny głośnik
  pt: coluna inteligente, Alexa, altifalante inteligente
  ro: boxă inteligentă, Alexa
  sk: inteligentný reproduktor
  sl: pametni zvočnik
  sv: smart högtalare
  see: smart home, virtual assistant

payment terminal:
  bg: платежен терминал, POS терминал, терминал
  cs: platební terminál, terminál, platba kartou
  da: betalingsterminal, kortterminal, kortlæser, dankortterminal
  de: Kartenterminal, Kartenlesegerät, Bezahlterminal, Kartenleser, EC-Terminal
  el: τερματικό πληρωμών, τερματικό POS, τερματικό κάρτας, μηχάνημα κάρτας
  en: payment terminal, card reader, card terminal, card machine
  es: datáfono, terminal de pago, lector de tarjetas, TPV virtual
  et: makseterminal, kaardilugeja, makseterminalid, kaardimakse terminal
  fi: maksupääte, kortinlukija, korttipääte
  fr: terminal de paiement, lecteur de carte, TPE bancaire, lecteur CB
  ga: teirminéal íocaíochta, léitheoir cártaí
  hr: platni terminal, čitač kartica, terminal, POS uređaj, plaćanje karticom
  hu: bankkártya-terminál, kártyaolvasó, POS-terminál, kártyaterminál
  it: terminale di pagamento, lettore di carte, terminale POS, POS bancario
  lt: mokėjimo terminalas, kortelių skaitytuvas, kortelių terminalas, POS terminalas
  lv: maksājumu terminālis, karšu lasītājs, karšu terminālis, POS terminālis
  mt: terminal tal-ħlas, card reader, POS terminal
  nl: betaalterminal, pinautomaat, kaartlezer, betaalautomaat, pinapparaat, Bancontact-terminal
  pl: terminal płatniczy, czytnik kart, terminal, płatność kartą
  pt: terminal de pagamento, leitor de cartões, TPA, terminal multibanco, maquininha de cartão
  ro: terminal de plată, cititor de carduri, POS bancar, terminale POS, cititor de card
  sk: platobný terminál, čítačka kariet, terminál, platba kartou
  sl: plačilni terminal, čitalnik kartic, terminal, POS terminal, plačilo s kartico
  sv: betalterminal, kortterminal, kortläsare, kortmaskin
  see: payment, point of sale

remote control:
  bg: дистанционно управление
  cs: dálkové ovládání, ovladač, dálkový ovladač
  da: fjernstyring, fjernbetjening, fjernstyre
  de: Fernsteuerung, Fernbedienung, fernsteuern
  el: τηλεχειρισμός, τηλεχειριστήριο
  en: remote control, remote operation
  es: control remoto, mando a distancia, telemando
  et: kaugjuhtimine, kaugjuhtimispult, kaugjuhtimise
  fi: kauko-ohjaus, kaukosäädin, kauko-ohjauksen, kaukosäädimen
  fr: commande à distance, télécommande
  ga: cianrialú, cianrialtán, cianrialaithe, cianrialtáin
  hr: daljinsko upravljanje, daljinski upravljač, daljinski
  hu: távvezérlés, távirányító
  it: controllo remoto, telecomando
  lt: nuotolinis valdymas, nuotolinio valdymo pultas
  lv: tālvadība, tālvadības pults
  mt: kontroll mill-bogħod, remote control
  nl: afstandsbediening, besturing op afstand, op afstand bedienen
  pl: zdalne sterowanie, pilot zdalnego sterowania, pilot do telewizora
  pt: controlo remoto, telecomando, comando à distância, comando
  ro: comandă la distanță, telecomandă, telecomenzi
  sk: diaľkové ovládanie, diaľkový ovládač, ovládač
  sl: daljinsko upravljanje, daljinski upravljalnik, daljinec, daljinca
  sv: fjärrstyrning, fjärrkontroll, fjärrstyra
  see: IoT device, automation

network planning:
  bg: планиране на мрежи, изграждане на мрежи
  cs: plánování sítí, výstavba sítí
  da: netværksplanlægning, netudbygning
  de: Netzwerkplanung, Netzplanung
  el: σχεδιασμός δικτύου, ανάπτυξη δικτύου
  en: network planning, network rollout, network design
  es: planificación de redes, despliegue de redes
  et: võrgu planeerimine, võrgu ehitus
  fi: tietoliikenneverkon suunnittelu, verkon rakentaminen
  fr: planification de réseau, déploiement de réseau
  ga: pleanáil líonra, imscaradh líonra
  hr: planiranje mreže, izgradnja mreže
  hu: hálózattervezés, hálózatépítés
  it: pianificazione di rete, progettazione di reti
  lt: tinklo planavimas, tinklų plėtra
  lv: tīkla plānošana, tīkla izbūve
  mt: ippjanar tan-network
  nl: netwerkplanning, netwerkaanleg
  pl: planowanie sieci, budowa sieci
  pt: planeamento de redes, implantação de redes
  ro: planificarea rețelei, proiectarea rețelei
  sk: plánovanie siete, výstavba siete
  sl: načrtovanje omrežja, gradnja omrežja
  sv: nätverksplanering, nätutbyggnad
  see: telecom infrastructure, computer network

internet censorship:
  bg: спиране на интернет, цензура в интернет
  cs: cenzura internetu, blokování internetu
  da: internetcensur, blokering af internettet
  de: Internetzensur, Netzsperre, Internetsperre
  el: λογοκρισία διαδικτύου, αποκλεισμός διαδικτύου
  en: internet censorship, internet shutdown, website blocking
  es: censura en internet, bloqueo de internet
  et: internetitsensuur, veebilehtede blokeerimine, veebilehtede blokeerimise
  fi: internetsensuuri, verkkosivujen esto
  fr: censure d'internet, blocage de sites
  ga: cinsireacht idirlín
  hr: internetska cenzura, blokiranje interneta
  hu: internetcenzúra, weboldalak blokkolása, internetcenzúrák
  it: censura di internet, blocco dei siti
  lt: interneto cenzūra, svetainių blokavimas
  lv: interneta cenzūra, vietņu bloķēšana
  mt: ċensura tal-internet
  nl: internetcensuur, blokkeren van websites
  pl: cenzura internetu, blokowanie stron
  pt: censura na internet, bloqueio de sítios
  ro: cenzura pe internet, blocarea site-urilor
  sk: cenzúra internetu, blokovanie webových stránok
  sl: internetna cenzura, blokiranje spletnih strani
  sv: internetcensur, webbplatsblockering
  see: internet, telecom regulator

registered electronic delivery:
  bg: електронно връчване, система за сигурно електронно връчване, ССЕВ
  cs: datová schránka, datové schránky, datovka, ISDS, datových schránek
  da: digital post, e-Boks
  de: De-Mail, elektronische Zustellung, elektronisches Postfach, eIDAS-Einschreiben
  el: ηλεκτρονική επίδοση, θυρίδα πολίτη
  en: registered electronic delivery, registered email, electronic registered mail, registered mail online, certified email
  es: notificación electrónica, correo electrónico certificado, dirección electrónica habilitada, burofax, burofax online, carta certificada digital, notificaciones electrónicas
  et: ametlik e-postkast, elektrooniline kättetoimetamine
  fi: sähköinen tiedoksianto, Suomi.fi-viestit
  fr: lettre recommandée électronique, envoi recommandé électronique, LRE, recommandé en ligne, recommandé électronique
  ga: seachadadh leictreonach cláraithe
  hr: elektronička dostava, korisnički pretinac, e-dostava, KP pretinac
  hu: elektronikus kézbesítés, ügyfélkapu tárhely, cégkapu
  it: posta elettronica certificata, PEC, domicilio digitale, posta certificata, raccomandata online, indirizzo PEC
  lt: elektroninis pristatymas, e. pristatymas
  lv: e-adrese, oficiālā elektroniskā adrese
  mt: kunsinna elettronika rreġistrata
  nl: aangetekende e-mail, digitale berichtenbox, elektronische aangetekende bezorging
  pl: e-Doręczenia, doręczenie elektroniczne, ePUAP, skrzynka ePUAP
  pt: notificação eletrónica, morada única digital, correio registado eletrónico, Via CTT, carta registada online
  ro: livrare electronică înregistrată, comunicare electronică certificată, scrisoare recomandată online, poștă certificată
  sk: elektronická schránka, elektronické doručovanie, eDesk, schránka na slovensko.sk, elektronických schránok
  sl: e-vročanje, varni elektronski predal
  sv: digital brevlåda, Mina meddelanden, elektronisk delgivning
  see: email, e-government, secure messaging

top-level domain:
  bg: домейн от първо ниво, домейн .eu
  cs: doména nejvyššího řádu, doména .eu
  da: topdomæne, topniveaudomæne
  de: Top-Level-Domain, Länderdomain, Domainendung
  el: τομέας ανώτατου επιπέδου, κατάληξη domain
  en: top-level domain, TLD, country-code domain
  es: dominio de nivel superior, dominio territorial
  et: tippdomeen, tipptaseme domeen
  fi: ylätason verkkotunnus, aluetunnus, aluetunnuksen
  fr: domaine de premier niveau, extension de domaine
  ga: fearann barrleibhéil
  hr: vršna domena, nacionalna domena
  hu: legfelső szintű domain, domainvégződés
  it: dominio di primo livello, estensione di dominio
  lt: aukščiausiojo lygio domenas
  lv: augstākā līmeņa domēns
  mt: dominju tal-ogħla livell
  nl: topleveldomein, domeinextensie
  pl: domena najwyższego poziomu, domena krajowa
  pt: domínio de topo, extensão de domínio
  ro: domeniu de nivel superior, extensie de domeniu
  sk: doména najvyššej úrovne
  sl: vrhnja domena
  sv: toppdomän, toppnivådomän
  see: domain name, DNS

quantum communication:
  bg: квантова комуникация, разпределение на квантови ключове
  cs: kvantová komunikace, kvantová distribuce klíčů
  da: kvantekommunikation
  de: Quantenkommunikation, Quantenschlüsselaustausch
  el: κβαντική επικοινωνία
  en: quantum communication, QKD
  es: comunicación cuántica, distribución cuántica de claves
  et: kvantside
  fi: kvanttiviestintä
  fr: communication quantique, distribution quantique de clés
  ga: cumarsáid chandamach
  hr: kvantna komunikacija
  hu: kvantumkommunikáció
  it: comunicazione quantistica
  lt: kvantinė komunikacija, kvantinis ryšys
  lv: kvantu komunikācija
  mt: komunikazzjoni kwantistika
  nl: kwantumcommunicatie
  pl: komunikacja kwantowa
  pt: comunicação quântica
  ro: comunicare cuantică
  sk: kvantová komunikácia
  sl: kvantna komunikacija
  sv: kvantkommunikation
  see: quantum computing, encryption

public telephone:
  bg: телефонна кабина, уличен телефон
  cs: telefonní budka, veřejný telefon, telefonních budek
  da: telefonboks, mønttelefon
  de: Telefonzelle, öffentliches Telefon
  el: τηλεφωνικός θάλαμος, καρτοτηλέφωνο
  en: public telephone, phone box, payphone, phone booth, telephone box
  es: cabina telefónica, teléfono público
  et: telefoniputka, taksofon
  fi: puhelinkioski, yleisöpuhelin, yleisöpuhelimen
  fr: cabine téléphonique, téléphone public
  ga: bosca teileafóin, teileafón poiblí
  hr: telefonska govornica, javni telefon
  hu: telefonfülke, nyilvános telefon, telefonfülkék
  it: cabina telefonica, telefono pubblico
  lt: telefono būdelė, taksofonas
  lv: telefona būdiņa, taksofons
  mt: kabina tat-telefon, telefon pubbliku
  nl: telefooncel, openbare telefoon
  pl: budka telefoniczna, telefon publiczny, automat telefoniczny, budek telefonicznych
  pt: cabina telefónica, telefone público, orelhão
  ro: cabină telefonică, telefon public, telefoane publice
  sk: telefónna búdka, verejný telefón, telefónnych búdok
  sl: telefonska govorilnica, javni telefon
  sv: telefonkiosk, telefonautomat, telefonhytt
  see: telephone, street furniture

satellite phone:
  bg: сателитен телефон
  cs: satelitní telefon
  da: satellittelefon
  de: Satellitentelefon
  el: δορυφορικό τηλέφωνο
  en: satellite phone
  es: teléfono satelital, teléfono por satélite
  et: satelliittelefon
  fi: satelliittipuhelin, satelliittipuhelimen
  fr: téléphone satellite
  ga: fón satailíte
  hr: satelitski telefon
  hu: műholdas telefon
  it: telefono satellitare
  lt: palydovinis telefonas
  lv: satelīttelefons
  mt: telefon bis-satellita
  nl: satelliettelefoon
  pl: telefon satelitarny
  pt: telefone por satélite
  ro: telefon prin satelit
  sk: satelitný telefón
  sl: satelitski telefon
  sv: satellittelefon
  see: satellite communication, emergency radio

light sensor:
  bg: сензор за светлина
  cs: světelné čidlo, senzor osvětlení, světelných čidel
  da: lyssensor, lysmåler
  de: Lichtsensor, Helligkeitssensor
  el: αισθητήρας φωτός
  en: light sensor, brightness sensor
  es: sensor de luz, sensor de luminosidad
  et: valgusandur
  fi: valoanturi, valoisuusanturi
  fr: capteur de lumière, capteur de luminosité
  ga: braiteoir solais
  hr: senzor svjetla, senzor osvjetljenja
  hu: fényérzékelő
  it: sensore di luce, sensore di luminosità
  lt: šviesos jutiklis
  lv: gaismas sensors
  mt: sensur tad-dawl
  nl: lichtsensor
  pl: czujnik światła, czujnik zmierzchu
  pt: sensor de luz, sensor de luminosidade
  ro: senzor de lumină
  sk: svetelný senzor, snímač osvetlenia
  sl: svetlobni senzor
  sv: ljussensor, ljusgivare, ljussensorer
  see: sensor, smart street lighting

vibration sensor:
  bg: сензор за вибрации, сензор за налягане
  cs: snímač vibrací, tlakové čidlo, tlakových čidel, akcelerometr
  da: vibrationssensor, tryksensor
  de: Vibrationssensor, Schwingungssensor, Drucksensor
  el: αισθητήρας δονήσεων, αισθητήρας πίεσης, επιταχυνσιόμετρο
  en: vibration sensor, pressure sensor, accelerometer
  es: sensor de vibración, sensor de presión, acelerómetro
  et: vibratsiooniandur, rõhuandur
  fi: tärinäanturi, paineanturi, kiihtyvyysanturi
  fr: capteur de vibrations, capteur de pression, accéléromètre
  ga: braiteoir creatha, braiteoir brú
  hr: senzor vibracija, senzor tlaka, akcelerometar
  hu: rezgésérzékelő, nyomásérzékelő, gyorsulásmérő
  it: sensore di vibrazione, sensore di pressione, accelerometro
  lt: vibracijos jutiklis, slėgio jutiklis
  lv: vibrācijas sensors, spiediena sensors
  mt: sensur tal-vibrazzjoni, sensur tal-pressjoni
  nl: trillingssensor, druksensor
  pl: czujnik drgań, czujnik ciśnienia, akcelerometr
  pt: sensor de vibração, sensor de pressão, acelerómetro
  ro: senzor de vibrații, senzor de presiune
  sk: senzor vibrácií, snímač tlaku
  sl: senzor vibracij, senzor tlaka
  sv: vibrationssensor, trycksensor, accelerometer, vibrationssensorer, trycksensorer
  see: sensor, condition monitoring, predictive maintenance

flow meter:
  bg: разходомер, сензор за теч
  cs: průtokoměr, detektor úniku vody
  da: flowmåler, lækagesensor
  de: Durchflussmesser, Leckagesensor, Wassermelder
  el: ροόμετρο, ανιχνευτής διαρροής
  en: flow meter, flow sensor, leak detector
  es: caudalímetro, detector de fugas
  et: vooluhulgamõõtur, lekkeandur
  fi: virtausmittari, vuotoanturi
  fr: débitmètre, détecteur de fuite
  ga: méadar sreafa, braiteoir sceite
  hr: mjerač protoka, detektor curenja
  hu: áramlásmérő, szivárgásérzékelő
  it: flussometro, misuratore di portata, rilevatore di perdite
  lt: srauto matuoklis, debitmatis, nuotėkio jutiklis, debitmačio
  lv: plūsmas mērītājs, noplūdes sensors
  mt: meter tal-fluss, ditekter tat-tnixxija
  nl: debietmeter, leksensor, lekdetectie
  pl: przepływomierz, czujnik wycieku, czujnik zalania
  pt: caudalímetro, detetor de fugas
  ro: debitmetru, detector de scurgeri
  sk: prietokomer, detektor úniku vody
  sl: merilnik pretoka, senzor puščanja
  sv: flödesmätare, läckagesensor, läckagedetektor, läckagesensorer
  see: sensor, water consumption

distance sensor:
  bg: радарен сензор
  cs: radarový senzor
  da: radarsensor
  de: Radarsensor, Abstandssensor
  el: αισθητήρας ραντάρ
  en: lidar sensor, radar sensor, distance sensor, ultrasonic sensor
  es: sensor lidar, sensor de radar, sensor de distancia
  et: radarandur, kaugusandur
  fi: tutka-anturi, etäisyysanturi
  fr: capteur lidar, capteur radar, capteur de distance
  ga: braiteoir lidar, braiteoir radair
  hr: radarski senzor
  hu: radarérzékelő, távolságérzékelő
  it: sensore lidar, sensore radar, sensore di distanza
  lt: lidaras, radarinis jutiklis, atstumo jutiklis
  lv: lidars, radara sensors, attāluma sensors
  mt: sensur lidar, sensur tar-radar
  nl: lidarsensor, radarsensor, afstandssensor
  pl: czujnik radarowy, czujnik odległości
  pt: sensor lidar, sensor de radar, sensor de distância
  ro: senzor lidar, senzor radar, senzor de distanță
  sk: radarový senzor, snímač vzdialenosti
  sl: lidarski senzor, radarski senzor, senzor razdalje
  sv: lidarsensor, radarsensor, avståndssensor, lidarsensorer, radarsensorer, avståndssensorer
  see: sensor, laser scanning, autonomous driving

noise sensor:
  bg: сензор за шум, шумомер
  cs: hlukoměr, senzor hluku
  da: støjmåler, støjsensor
  de: Lärmsensor, Schallpegelmesser
  el: αισθητήρας θορύβου, ηχόμετρο
  en: noise sensor, sound level meter
  es: sensor de ruido, sonómetro
  et: müraandur, müramõõtur
  fi: meluanturi, melumittari
  fr: capteur de bruit, sonomètre
  ga: braiteoir torainn
  hr: senzor buke, mjerač buke
  hu: zajérzékelő, zajszintmérő
  it: sensore di rumore, fonometro
  lt: triukšmo jutiklis, triukšmo matuoklis
  lv: trokšņa sensors, trokšņa mērītājs
  mt: sensur tal-istorbju
  nl: geluidssensor, geluidsmeter
  pl: czujnik hałasu, sonometr
  pt: sensor de ruído, sonómetro
  ro: senzor de zgomot, sonometru
  sk: senzor hluku, hlukomer
  sl: senzor hrupa, merilnik hrupa
  sv: bullersensor, ljudnivåmätare, bullermätare, bullersensorer
  see: sensor, noise

radio beacon:
  bg: Bluetooth маяк, iBeacon
  cs: Bluetooth maják, iBeacon
  da: beacon, iBeacon
  de: Beacon, iBeacon, Funkbake
  el: beacon, iBeacon, ραδιοφάρος
  en: radio beacon, Bluetooth beacon, iBeacon
  es: baliza Bluetooth, iBeacon
  et: raadiomajakas, iBeacon
  fi: Bluetooth-majakka, iBeacon
  fr: balise Bluetooth, iBeacon
  ga: rabhchán raidió, iBeacon
  hr: Bluetooth odašiljač, iBeacon
  hu: Bluetooth-jeladó, iBeacon
  it: beacon Bluetooth, iBeacon
  lt: Bluetooth švyturėlis, iBeacon
  lv: Bluetooth bāka, iBeacon
  mt: beacon, iBeacon
  nl: bluetoothbeacon, iBeacon
  pl: beacon, iBeacon, nadajnik Bluetooth
  pt: baliza Bluetooth, iBeacon
  ro: baliză Bluetooth, iBeacon
  sk: Bluetooth maják, iBeacon
  sl: oddajnik Bluetooth, iBeacon
  sv: Bluetooth-fyr, iBeacon, radiofyr
  see: indoor positioning, short-range radio

smart lock:
  bg: умна брава, интелигентна ключалка, брава с код
  cs: chytrý zámek, elektronický zámek, zámek na kód
  da: smart lås, elektronisk lås, kodelås, dørlås
  de: smartes Türschloss, elektronisches Schloss, Türschloss, smartes Schloss
  el: έξυπνη κλειδαριά, ηλεκτρονική κλειδαριά
  en: smart lock, electronic lock
  es: cerradura inteligente, cerradura electrónica
  et: nutilukk, elektrooniline lukk, nutiluku
  fi: älylukko, sähkölukko, ovikoodi
  fr: serrure connectée, serrure électronique
  ga: glas cliste, glas leictreonach
  hr: pametna brava, elektronička brava, brava na šifru
  hu: okoszár, elektronikus zár, kódzár
  it: serratura intelligente, serratura elettronica
  lt: išmanioji spyna, elektroninė spyna
  lv: viedā slēdzene, elektroniskā slēdzene
  mt: serratura intelliġenti
  nl: slim slot, elektronisch slot, slimme sloten
  pl: inteligentny zamek, zamek elektroniczny, zamek na kod, smart lock
  pt: fechadura inteligente, fechadura eletrónica
  ro: încuietoare inteligentă, yală electronică
  sk: inteligentný zámok, elektronický zámok, smart zámok, zámok na kód
  sl: pametna ključavnica, elektronska ključavnica, ključavnica na kodo
  sv: smart lås, elektroniskt lås, kodlås
  see: door access system, smart home

citizen sensing:
  bg: гражданска наука, граждански измервания
  cs: občanské měření, senzory občanů
  da: borgermålinger, borgersensorer
  de: Bürgermessnetz, Messen durch Bürger
  el: μετρήσεις από πολίτες
  en: citizen sensing, crowdsourced data, community sensors
  es: medición ciudadana, datos colaborativos
  et: kogukonnaandurid, ühisloome andmed
  fi: kansalaismittaus, joukkoistettu data, kansalaismittauksen
  fr: mesure citoyenne, capteurs citoyens, données participatives
  ga: braiteadh saoránach, sonraí sluafhoinsithe
  hr: građanska mjerenja, podaci iz mnoštva
  hu: közösségi mérés, közösségi adatgyűjtés
  it: misurazioni dei cittadini, dati partecipativi
  lt: piliečių matavimai, sutelktiniai duomenys
  lv: iedzīvotāju mērījumi, kopienas sensori
  mt: kejl miċ-ċittadini
  nl: burgermetingen, meten door burgers
  pl: pomiary obywatelskie, dane społecznościowe
  pt: medições de cidadãos, dados colaborativos
  ro: măsurători ale cetățenilor, date colaborative
  sk: občianske merania, senzory občanov
  sl: meritve občanov, množično zbrani podatki
  sv: medborgarmätningar, gräsrotsdata
  see: sensor network, citizen participation, air quality

website monitoring:
  bg: наблюдение на уебсайт, проверка за достъпност на сайт
  cs: monitoring webu, dostupnost webu
  da: overvågning af hjemmeside
  de: Website-Monitoring, Webseitenüberwachung
  el: παρακολούθηση ιστοσελίδας
  en: website monitoring, uptime monitoring
  es: monitorización web, monitorización de sitios web
  et: veebilehe seire
  fi: verkkosivuston valvonta
  fr: surveillance de site web, supervision de site web
  ga: monatóireacht suíomh gréasáin
  hr: nadzor web stranice
  hu: weboldal-figyelés, honlapfigyelés
  it: monitoraggio siti web
  lt: svetainės stebėsena
  lv: tīmekļa vietnes uzraudzība
  mt: monitoraġġ tas-siti web
  nl: websitemonitoring, websitebewaking
  pl: monitorowanie stron internetowych, monitoring stron
  pt: monitorização de sítios web
  ro: monitorizarea site-urilor web
  sk: monitorovanie webu, monitoring webu
  sl: spremljanje spletne strani
  sv: webbplatsövervakning
  see: website, IT monitoring, availability

contact form:
  bg: форма за контакт, пишете ни
  cs: kontaktní formulář, kontaktujte nás
  da: kontaktformular, kontakt os, ?kontakt
  de: Kontaktformular, Kontakt aufnehmen, ?Kontakt
  el: φόρμα επικοινωνίας, επικοινωνία, στοιχεία επικοινωνίας
  en: contact form
  es: formulario de contacto
  et: kontaktivorm, kontakt, kontaktandmed
  fi: yhteydenottolomake, yhteydenottopyyntö, ota yhteyttä, yhteydenotto, yhteydenottopyynnön
  fr: formulaire de contact
  ga: foirm theagmhála, teagmháil, teagmhála
  hr: kontakt obrazac, obrazac za kontakt, pišite nam
  hu: kapcsolatfelvételi űrlap, ?kapcsolat, ?kapcsolatok
  it: modulo di contatto, modulo contatti
  lt: kontaktų forma, užklausos forma, susisiekti
  lv: kontaktforma, saziņas veidlapa, sazināties, saziņa, kontaktinformācija
  mt: formola ta' kuntatt, kuntatt, ikkuntattja, ikkuntattjana
  nl: contactformulier, contact opnemen, ?contact
  pl: formularz kontaktowy, formularz zgłoszeniowy, napisz do nas
  pt: formulário de contacto
  ro: formular de contact
  sk: kontaktný formulár, kontaktujte nás
  sl: kontaktni obrazec, pišite nam
  sv: kontaktformulär, kontakta oss, ?kontakt
  see: online form, website

phone repair:
  bg: ремонт на телефони, сервиз за телефони, счупен екран, смяна на дисплей, сервиз GSM
  cs: oprava telefonů, servis mobilů, oprava mobilu, servis telefonů, rozbitý displej, výměna displeje
  da: mobilreparation, telefonreparation, reparere telefon, skærmskift, reparere mobil
  de: Handyreparatur, Smartphone-Reparatur, Handy reparieren, Displayreparatur
  el: επισκευή κινητών, service κινητών, επισκευή iPhone
  en: phone repair, smartphone repair, refurbished phone, repair phone, broken screen, cracked screen, fix phone
  es: reparación de móviles, móvil reacondicionado, reparar móvil, pantalla rota, arreglar móvil
  et: telefoniremont, telefonide parandus, mobiili remont, ekraani vahetus, telefoniremondi
  fi: puhelinkorjaus, puhelinhuolto, puhelimen korjaus, näytön vaihto, kännykän korjaus, puhelinkorjauksen, puhelinhuollon
  fr: réparation de téléphone, téléphone reconditionné, écran cassé, réparation smartphone, smartphone reconditionné
  ga: deisiú fón, fón briste, deisiú fóin
  hr: popravak mobitela, servis mobitela, razbijen ekran, zamjena ekrana, servis telefona, popravak telefona
  hu: telefonjavítás, mobilszerviz, kijelzőcsere, telefonszerviz, mobiltelefon javítás, kijelzőcserék
  it: riparazione cellulari, telefono ricondizionato, riparare cellulare, schermo rotto, riparazione iPhone, cellulari ricondizionati
  lt: telefonų remontas, telefonų taisymas, telefono ekrano keitimas, iPhone remontas
  lv: telefonu remonts, tālruņu remonts, ekrāna maiņa, iPhone remonts
  mt: tiswija tal-mowbajl, tiswija ta' mobile, phone repair
  nl: telefoonreparatie, refurbished telefoon, telefoon repareren, scherm repareren
  pl: naprawa telefonów, serwis telefonów, serwis GSM, wymiana szybki, zbity ekran
  pt: reparação de telemóveis, telemóvel recondicionado, arranjar telemóvel, ecrã partido, reparar telemóvel, conserto de celular
  ro: reparații telefoane, service telefoane, reparații telefon, service GSM, schimbare ecran, ecran spart, reparații GSM
  sk: oprava mobilov, servis mobilov, oprava telefónu, rozbitý displej, výmena displeja
  sl: popravilo telefonov, servis mobilnih telefonov, razbit zaslon, menjava zaslona, servis telefona
  sv: mobilreparation, telefonreparation, laga mobil, skärmbyte, laga telefon
  see: smartphone, repair

interactive voice response:
  bg: гласово меню, запис на разговори
  cs: hlasový automat, nahrávání hovorů, IVR
  da: telefonmenu, optagelse af samtaler, IVR
  de: Sprachdialogsystem, Anrufaufzeichnung, IVR
  el: φωνητικό μενού, καταγραφή κλήσεων, IVR
  en: interactive voice response, call recording, call routing, IVR
  es: respuesta de voz interactiva, grabación de llamadas, IVR
  et: kõnede salvestamine, kõnemenüü, IVR, kõnede salvestamise
  fi: puhelunohjaus, puheluiden nauhoitus, IVR, puhelunohjauksen
  fr: serveur vocal interactif, enregistrement des appels, SVI
  ga: freagra gutha idirghníomhach, taifeadadh glaonna
  hr: interaktivni govorni automat, snimanje poziva, IVR
  hu: telefonos menürendszer, hívásrögzítés, IVR
  it: risponditore automatico, registrazione chiamate, IVR
  lt: balso meniu, pokalbių įrašymas, IVR
  lv: balss izvēlne, zvanu ierakstīšana, IVR
  mt: reġistrazzjoni tat-telefonati, IVR
  nl: keuzemenu telefoon, gespreksopname, IVR
  pl: zapowiedzi głosowe, nagrywanie rozmów, IVR
  pt: atendimento automático, gravação de chamadas, IVR
  ro: răspuns vocal interactiv, înregistrarea apelurilor, IVR
  sk: hlasový automat, nahrávanie hovorov, IVR
  sl: glasovni odzivnik, snemanje klicev, IVR
  sv: röstmeny, samtalsinspelning, IVR
  see: call centre, telephone system

onboard wifi:
  bg: Wi-Fi във влака, интернет в автобуса
  cs: wifi ve vlaku, internet ve vlaku
  da: wifi i tog, internet i tog
  de: WLAN im Zug, WLAN im Bus
  el: Wi-Fi στο τρένο, Wi-Fi στο λεωφορείο
  en: onboard wifi, wifi on trains, wifi on buses
  es: wifi en el tren, wifi a bordo
  et: wifi rongis, wifi bussis
  fi: junan wifi, wifi junassa
  fr: wifi à bord, wifi dans le train
  ga: Wi-Fi ar bord
  hr: Wi-Fi u vlaku, Wi-Fi u autobusu
  hu: wifi a vonaton, fedélzeti wifi
  it: wifi a bordo, wifi in treno
  lt: Wi-Fi traukinyje, Wi-Fi autobuse
  lv: Wi-Fi vilcienā, Wi-Fi autobusā
  mt: Wi-Fi abbord
  nl: wifi in de trein, wifi aan boord
  pl: Wi-Fi w pociągu, Wi-Fi w autobusie
  pt: Wi-Fi a bordo, Wi-Fi no comboio
  ro: Wi-Fi în tren, Wi-Fi la bord
  sk: wifi vo vlaku, wifi v autobuse
  sl: Wi-Fi na vlaku, Wi-Fi na avtobusu
  sv: wifi på tåget, wifi ombord
  see: public wifi, train, bus

mobile router:
  bg: мобилен рутер, преносим Wi-Fi
  cs: mobilní router, mobilní hotspot
  da: mobil router, mobilt bredbånd
  de: mobiler Router, mobiler Hotspot, Surfstick
  el: φορητό router, φορητό hotspot
  en: mobile router, mobile hotspot, tethering, 4G router, mobile wifi, pocket wifi, MiFi
  es: router portátil, punto de acceso móvil, wifi portátil, MiFi, router 4G
  et: mobiilne ruuter, mobiilne leviala
  fi: mobiilireititin, mobiililaajakaista, mobiilireitittimen
  fr: routeur mobile, partage de connexion, clé 4G, clé 5G, box 4G, routeur 4G
  ga: ródaire móibíleach
  hr: mobilni usmjerivač, mobilna pristupna točka
  hu: mobilrouter, hordozható wifi
  it: router portatile, hotspot mobile, saponetta wifi, modem portatile, chiavetta internet
  lt: nešiojamasis maršrutizatorius, mobilusis prieigos taškas
  lv: mobilais rūteris, mobilais tīklājs
  mt: router mobbli, hotspot mobbli
  nl: mobiele router, mifi-router, mobiele hotspot
  pl: router mobilny, hotspot mobilny, modem USB
  pt: router portátil, hotspot móvel, internet portátil, pen de internet, router 4G
  ro: router portabil, hotspot mobil, stick internet, modem portabil, internet portabil
  sk: mobilný router, mobilný hotspot
  sl: prenosni usmerjevalnik, mobilna dostopna točka
  sv: mobil router, mobilt bredband
  see: mobile tariff, router, 5G

quality of service:
  bg: качество на мрежата, качество на обслужване в мрежата
  cs: kvalita služeb sítě, QoS
  da: netværkskvalitet, QoS
  de: Dienstgüte, QoS
  el: ποιότητα δικτύου, QoS
  en: quality of service, network quality, QoS
  es: calidad de la red, calidad de servicio, QoS
  et: võrgu kvaliteet, teenusekvaliteet võrgus, QoS
  fi: verkon laatu, palvelunlaatu, QoS, palvelunlaadun
  fr: qualité de service, qualité du réseau, QoS
  ga: cáilíocht líonra, QoS
  hr: kvaliteta mreže, QoS
  hu: hálózatminőség, szolgáltatásminőség, QoS
  it: qualità della rete, QoS
  lt: tinklo kokybė, QoS
  lv: tīkla kvalitāte, QoS
  mt: kwalità tan-network, QoS
  nl: netwerkkwaliteit, QoS
  pl: jakość sieci, jakość usług sieciowych, QoS
  pt: qualidade da rede, qualidade de serviço, QoS
  ro: calitatea rețelei, QoS
  sk: kvalita siete, QoS
  sl: kakovost omrežja, QoS
  sv: nätkvalitet, tjänstekvalitet, QoS
  see: bandwidth, network monitoring, service level agreement

smart waste bin:
  bg: умен контейнер, умно кошче
  cs: chytrá popelnice, chytrý koš
  da: intelligent skraldespand
  de: smarter Mülleimer, intelligenter Abfallbehälter
  el: έξυπνος κάδος
  en: smart waste bin, smart bin
  es: contenedor inteligente, papelera inteligente
  et: nutikas prügikast
  fi: älyroskis, älykäs jäteastia
  fr: poubelle connectée, corbeille connectée
  ga: bosca bruscair cliste
  hr: pametni spremnik za otpad, pametna kanta
  hu: okoskuka, okos hulladékgyűjtő, okoskukák
  it: cestino intelligente, cassonetto intelligente
  lt: išmanusis konteineris atliekoms, išmanioji šiukšliadėžė
  lv: viedais atkritumu konteiners, viedā atkritumu urna
  mt: barmil intelliġenti
  nl: slimme afvalbak, slimme prullenbak
  pl: inteligentny kosz na śmieci, inteligentny pojemnik na odpady
  pt: contentor inteligente, papeleira inteligente
  ro: coș de gunoi inteligent, pubelă inteligentă
  sk: inteligentný kôš, smart kôš
  sl: pameten zabojnik za odpadke, pametni koš
  sv: smart papperskorg, smart sopkärl
  see: fill level sensor, waste container, smart city

IoT SIM card:
  bg: SIM карта за устройства, M2M SIM
  cs: SIM karta pro zařízení, M2M SIM
  da: IoT-SIM, M2M-SIM
  de: IoT-SIM-Karte, M2M-SIM
  el: κάρτα SIM για συσκευές, M2M SIM
  en: IoT SIM card, M2M SIM, IoT connectivity
  es: SIM para IoT, SIM M2M, conectividad IoT
  et: IoT SIM-kaart, M2M SIM
  fi: IoT-liittymä, M2M-liittymä
  fr: carte SIM IoT, SIM M2M, connectivité IoT
  ga: cárta SIM IoT, nascacht IoT
  hr: IoT SIM kartica, M2M SIM
  hu: IoT SIM-kártya, M2M SIM
  it: SIM IoT, SIM M2M, connettività IoT
  lt: IoT SIM kortelė, M2M SIM
  lv: IoT SIM karte, M2M SIM
  mt: SIM card għall-IoT, M2M SIM
  nl: IoT-simkaart, M2M-simkaart
  pl: karta SIM M2M, karta SIM IoT
  pt: cartão SIM IoT, SIM M2M
  ro: cartelă SIM IoT, SIM M2M
  sk: IoT SIM karta, M2M SIM
  sl: kartica SIM za IoT, M2M SIM
  sv: IoT-SIM, M2M-abonnemang
  see: SIM card, Internet of Things, mobile network

smart plug:
  bg: умен контакт, умен ключ
  cs: chytrá zásuvka, chytrý vypínač, chytrých zásuvek
  da: smart stikkontakt, smart plug
  de: smarte Steckdose, Smart Plug, Funksteckdose
  el: έξυπνη πρίζα
  en: smart plug, smart socket, smart switch
  es: enchufe inteligente
  et: nutipistik
  fi: älypistorasia, etäohjattava pistorasia
  fr: prise connectée
  ga: plocóid chliste
  hr: pametna utičnica
  hu: okoskonnektor, okos dugalj
  it: presa intelligente
  lt: išmanusis kištukinis lizdas
  lv: viedā kontaktligzda, viedrozete, viedrozešu
  mt: plagg intelliġenti
  nl: slimme stekker, slim stopcontact
  pl: inteligentne gniazdko
  pt: tomada inteligente
  ro: priză inteligentă
  sk: inteligentná zásuvka, inteligentných zásuviek
  sl: pametna vtičnica
  sv: smart vägguttag, smart kontakt
  see: smart home, IoT device, electricity consumption

intercom:
  bg: домофон, видеодомофон, звънец, звънци
  cs: domovní telefon, videotelefon, zvonek s kamerou, zvonek, domácí telefon, domovní zvonek, zvonku
  da: dørtelefon, videodørtelefon, dørklokke, ringeklokke
  de: Gegensprechanlage, Türsprechanlage, Videotürklingel, Klingel, Sprechanlage, Türklingel
  el: θυροτηλέφωνο, θυροτηλεόραση, κουδούνι
  en: intercom, door phone, video doorbell, doorbell, entry phone, video intercom
  es: portero automático, videoportero, telefonillo, interfono
  et: fonolukk, uksetelefon, uksekell, fonoluku, uksekelli
  fi: ovipuhelin, ovisummeri, ovikello, kamerasummeri, ovipuhelimen
  fr: interphone, visiophone, digicode
  ga: idirchum, fón dorais
  hr: portafon, videoportafon, interfon, parlafon, zvono
  hu: kaputelefon, videokaputelefon, csengő, ajtócsengő, házi telefon
  it: citofono, videocitofono, citofoni, videocitofoni
  lt: telefonspynė, domofonas
  lv: namrunis, domofons
  mt: intercom, ċempila
  nl: intercom, deurtelefoon, videodeurbel, deurbel, parlofoon, videofoon
  pl: domofon, wideodomofon
  pt: intercomunicador, videoporteiro, porteiro eletrónico, campainha, interfone
  ro: interfon, videointerfon, interfoane, videointerfoane
  sk: domový telefón, videovrátnik, zvonček, interkom
  sl: domofon, videodomofon, zvonec, hišni zvonec, zvonca
  sv: porttelefon, videodörrklocka, ringklocka, dörrklocka
  see: door access system, smart home

network slicing:
  bg: нарязване на мрежата, мрежови слоеве 5G
  cs: síťové řezy, network slicing
  da: netværksslicing, network slicing
  de: Network Slicing, Netzscheiben
  el: τεμαχισμός δικτύου, network slicing
  en: network slicing, Open RAN
  es: segmentación de red 5G, network slicing
  et: võrgu viilutamine, network slicing
  fi: verkon viipalointi, network slicing
  fr: découpage du réseau, network slicing
  ga: slisniú líonra
  hr: rezanje mreže, network slicing
  hu: hálózatszeletelés, network slicing
  it: network slicing, suddivisione della rete
  lt: tinklo skaidymas, network slicing
  lv: tīkla šķēlēšana, network slicing
  mt: network slicing
  nl: network slicing, netwerksegmentering 5G
  pl: podział sieci na warstwy, network slicing
  pt: fatiamento de rede, network slicing
  ro: felierea rețelei, network slicing
  sk: sieťové rezy, network slicing
  sl: rezinjenje omrežja, network slicing
  sv: nätverksskivning, network slicing
  see: 5G, software-defined networking

email forwarding:
  bg: пренасочване на имейли, имейл псевдоним
  cs: přesměrování e-mailů, e-mailový alias
  da: videresendelse af e-mail, mailalias
  de: E-Mail-Weiterleitung, E-Mail-Alias
  el: προώθηση email
  en: email forwarding, email alias, out-of-office reply
  es: reenvío de correo, alias de correo
  et: e-kirjade edasisuunamine, e-posti alias, e-kirjade edasisuunamise
  fi: sähköpostin edelleenlähetys, sähköpostialias, sähköpostialiaksen
  fr: redirection d'e-mails, alias d'e-mail
  ga: seoladh ríomhphoist ar aghaidh
  hr: preusmjeravanje e-pošte, alias e-pošte
  hu: e-mail-átirányítás, e-mail-alias
  it: inoltro email, alias email
  lt: el. laiškų persiuntimas
  lv: e-pasta pārsūtīšana
  mt: rinvju tal-emails
  nl: e-mail doorsturen, e-mailalias
  pl: przekierowanie poczty, alias e-mail
  pt: reencaminhamento de e-mail
  ro: redirecționare e-mail, alias de e-mail
  sk: presmerovanie e-mailov, e-mailový alias
  sl: preusmerjanje e-pošte
  sv: vidarebefordran av e-post, e-postalias
  see: email hosting, email
