# Networks: telecoms, internet, connectivity, mobile, domains, mail, messaging, devices, sensors, IoT, edge.

telecommunications:
  bg: телекомуникации, далекосъобщения, електронни съобщения, телеком, телекомуникационен, телекомуникационни
  cs: telekomunikace, elektronické komunikace, telekomunikační
  da: telekommunikation, elektronisk kommunikation, tele, telebranche, telesektor
  de: Telekommunikation, elektronische Kommunikation, TK
  el: τηλεπικοινωνίες, ηλεκτρονικές επικοινωνίες, τηλεπικοινωνιακός
  en: telecommunications, telecoms, electronic communications
  es: telecomunicaciones, comunicaciones electrónicas, telecomunicación, telecos, telecom
  et: telekommunikatsioon, elektrooniline side, ?side, telekom
  fi: televiestintä, tietoliikenne, sähköinen viestintä, telekommunikaatio, tele, televiestintäala, tietoliikenteen
  fr: télécommunications, télécoms, communications électroniques
  ga: teileachumarsáid, cumarsáid leictreonach
  hr: telekomunikacije, elektroničke komunikacije, telekom, telekomunikacijski
  hu: távközlés, telekommunikáció, elektronikus hírközlés
  it: telecomunicazioni, comunicazioni elettroniche, tlc
  lt: telekomunikacijos, elektroniniai ryšiai, ?ryšiai, ryšio paslaugos
  lv: telekomunikācijas, elektroniskie sakari, ?sakari, sakaru pakalpojumi
  mt: telekomunikazzjoni, komunikazzjonijiet elettroniċi
  nl: telecommunicatie, telecom, elektronische communicatie
  pl: telekomunikacja, łączność elektroniczna, telekom, telekomunikacyjny, łączność, telekomu
  pt: telecomunicações, comunicações eletrónicas, telecomunicação
  ro: telecomunicații, comunicații electronice, telecom, telecomunicație
  sk: telekomunikácie, elektronické komunikácie, telekomunikačný
  sl: telekomunikacije, elektronske komunikacije, telekom, telekomunikacijski
  sv: telekommunikation, elektronisk kommunikation, telekom, tele, telekombransch
  see: internet, mobile network, telephone, telecom operator, telecom regulator, two-way radio
  see de: Telekom, Telko
  see el: επικοινωνίες
  see ga: cumarsáid
  see mt: komunikazzjoni

telecom operator:
  bg: телекомуникационен оператор, ?оператор
  cs: telekomunikační operátor, ?operátor
  da: teleselskab, teleudbyder
  de: Telekommunikationsanbieter
  el: πάροχος τηλεπικοινωνιών
  en: telecom operator, network operator, phone company, telephone company, telco
  es: operador de telecomunicaciones, ?operadora, compañía telefónica, ?operadores, ?operadoras
  et: sideettevõtja, telekommunikatsiooniettevõte, sidefirma
  fi: teleoperaattori, ?operaattori, teleyritys, teleyrityksen
  fr: opérateur télécom, opérateur de télécommunications
  ga: oibreoir teileachumarsáide, oibreoir líonra
  hr: telekomunikacijski operator, ?operator
  hu: távközlési szolgáltató
  it: operatore di telecomunicazioni, operatore telefonico, compagnia telefonica
  lt: telekomunikacijų operatorius, ryšio operatorius
  lv: telekomunikāciju operators
  mt: operatur tat-telekomunikazzjoni
  nl: telecomaanbieder, telecomoperator, telecombedrijf, telecombedrijven
  pl: operator telekomunikacyjny, ?operator, ?operatorzy
  pt: operador de telecomunicações, ?operadora
  ro: operator de telecomunicații, operatori telecom
  sk: telekomunikačný operátor, ?operátor
  sl: telekomunikacijski operater, ?operater, ?operaterji
  sv: teleoperatör, telekomoperatör, ?operatör, telebolag
  see: internet provider, mobile network, telecommunications, mobile operator, number portability
  see bg: Виваком, Йеттел
  see cs: T-Mobile, Vodafone
  see da: TDC, Telenor
  see de: Vodafone
  see el: Cosmote, Vodafone
  see es: Movistar
  see et: Telia, Elisa, Tele2
  see fi: Elisa
  see fr: SFR
  see ga: Eir, Vodafone
  see hr: Telemach
  see hu: Vodafone, Yettel, Telekom
  see it: TIM, Vodafone
  see lt: Telia, Tele2
  see lv: LMT, Tele2
  see mt: GO, Melita, Epic
  see nl: KPN, Proximus
  see pl: Orange, T-Mobile
  see pt: MEO, NOS, Vodafone
  see ro: Vodafone, Digi
  see sk: Orange, Telekom
  see sl: Telekom Slovenije, Telemach
  see sv: Telia

mobile operator:
  bg: мобилен оператор
  cs: mobilní operátor
  da: mobilselskab, mobiludbyder
  de: Mobilfunkanbieter, Handyanbieter
  el: εταιρεία κινητής τηλεφωνίας, πάροχοι κινητής
  en: mobile operator, mobile provider
  es: operador móvil
  et: mobiilioperaator
  fi: matkapuhelinoperaattori
  fr: opérateur mobile
  ga: oibreoir móibíleach
  hr: mobilni operator
  hu: mobilszolgáltató
  it: operatore mobile
  lt: mobiliojo ryšio operatorius
  lv: mobilo sakaru operators
  mt: operatur tal-mowbajl
  nl: mobiele aanbieder
  pl: operator komórkowy
  pt: operadora móvel, operadores móveis
  ro: operator de telefonie mobilă
  sk: mobilný operátor
  sl: mobilni operater
  sv: mobiloperatör, mobiloperatörer
  see: telecom operator, mobile network
  broader: telecom operator

internet:
  bg: интернет, световна мрежа, нет, интернета
  cs: internet, celosvětová síť, ?net, internetový, síť internet
  da: internet, internettet, nettet, web, world wide web
  de: Internet, World Wide Web, Web
  el: διαδίκτυο, ίντερνετ, internet
  en: internet, world wide web, ?net, ?web
  es: internet, red de internet
  et: internet, veeb, nett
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
  see el: ίντερνετ σπιτιού
  see et: võrguühendus, võrguühendused

internet access:
  bg: достъп до интернет, интернет връзка, интернет у дома, домашен интернет, ?връзка
  cs: připojení k internetu, přístup k internetu, ?připojení, internet domů, internet do domu
  da: internetadgang, internetforbindelse, internet hjemme, internetabonnement, netadgang
  de: Internetzugang, Internetanschluss, Internetverbindung, Internet zu Hause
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
  see de: WLAN-Anschluss

internet provider:
  bg: интернет доставчик, доставчик на интернет, провайдър
  cs: poskytovatel internetu, poskytovatel připojení, ?provider
  da: internetudbyder, ISP, bredbåndsudbyder, internetselskab
  de: Internetanbieter, Internetprovider, ISP, ?Provider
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
  nl: internetprovider, internetaanbieder, ISP, ?provider
  pl: dostawca internetu, ISP, operator internetu
  pt: fornecedor de internet, operador de internet, ISP, provedor de internet
  ro: furnizor de internet, ISP, provider internet, firmă de internet
  sk: poskytovateľ internetu, poskytovateľ internetového pripojenia, ?provider
  sl: ponudnik interneta, ponudnik internetnih storitev, operater interneta
  sv: internetleverantör, bredbandsleverantör, bredbandsbolag, ISP, internetoperatör
  see: internet access, telecom operator
  broader: telecom operator

broadband:
  bg: широколентов интернет, широколентов достъп, високоскоростен интернет, бърз интернет
  cs: širokopásmový internet, vysokorychlostní internet, širokopásmové připojení
  da: bredbånd, højhastighedsinternet, hurtigt internet
  de: Breitband, Breitbandausbau, Breitbandanschluss, schnelles Internet, Highspeed-Internet
  el: ευρυζωνικότητα, ευρυζωνική σύνδεση, γρήγορο ίντερνετ, γρήγορο internet, ευρυζωνικά δίκτυα
  en: broadband, high-speed internet, fast internet
  es: banda ancha, internet de alta velocidad, internet rápido, banda ultraancha
  et: lairibaühendus, lairibaühendused, kiire internet, lairiba, lairibainternet, kiire nett, lairibainterneti
  fi: laajakaista, nopea nettiyhteys, nopea netti, laajakaistaliittymä
  fr: haut débit, très-haut débit, large bande, THD, internet haut débit
  ga: leathanbhanda, idirlíon ardluais, broadband
  hr: širokopojasni internet, širokopojasni pristup, brzi internet
  hu: szélessáv, szélessávú internet, nagy sebességű internet, gyors internet
  it: banda larga, banda ultralarga, internet veloce, ultrabroadband, banda ultra larga, BUL
  lt: plačiajuostis ryšys, plačiajuostis internetas, spartusis internetas, greitas internetas
  lv: platjoslas internets, platjosla, ātrgaitas internets, ātrs internets
  mt: broadband, internet b'veloċità għolja
  nl: breedband, snel internet, supersnel internet
  pl: internet szerokopasmowy, łącze szerokopasmowe, szybki internet, szerokopasmowy
  pt: banda larga, internet de alta velocidade, internet rápida, banda ultralarga, alto débito
  ro: bandă largă, internet de mare viteză, internet rapid
  sk: širokopásmový internet, širokopásmové pripojenie, vysokorýchlostný internet
  sl: širokopasovni internet, širokopasovni dostop, hitri internet
  sv: bredband, höghastighetsinternet, snabbt internet, bredbandsutbyggnad
  see: broadband coverage, fibre optic, internet access
  see da: gigabit
  see de: Gigabit
  see en: gigabit
  see fi: giganetti
  see hu: gigabites internet
  see it: ADSL veloce
  see nl: gigabit
  see sv: gigabit
  broader: internet access

broadband coverage:
  bg: широколентово покритие, покритие с интернет
  cs: pokrytí internetem, pokrytí širokopásmovým internetem
  da: bredbåndsdækning, bredbåndskort
  de: Breitbandverfügbarkeit, Breitbandatlas, Breitbandversorgung
  el: ευρυζωνική κάλυψη, κάλυψη διαδικτύου
  en: broadband coverage, broadband availability, broadband map, check broadband availability
  es: cobertura de banda ancha, mapa de banda ancha, cobertura de internet, comprobar cobertura
  et: lairiba katvus, interneti katvus
  fi: laajakaistan saatavuus, laajakaistapeitto
  fr: couverture haut débit, couverture internet, test d'éligibilité
  ga: clúdach leathanbhanda, infhaighteacht leathanbhanda
  hr: pokrivenost širokopojasnim internetom, dostupnost interneta
  hu: szélessávú lefedettség, internetlefedettség
  it: copertura banda larga, copertura internet, verifica copertura
  lt: plačiajuosčio ryšio aprėptis, interneto aprėptis, interneto aprėpčių
  lv: platjoslas pārklājums, interneta pārklājums
  mt: kopertura tal-broadband
  nl: breedbanddekking, breedbandkaart, internetdekking
  pl: zasięg internetu, dostępność internetu szerokopasmowego, sprawdzić dostępność internetu
  pt: cobertura de banda larga, mapa de cobertura, cobertura de internet, verificar cobertura
  ro: acoperire în bandă largă, acoperire internet, acoperire net
  sk: pokrytie internetom, pokrytie širokopásmovým internetom
  sl: pokritost s širokopasovnim internetom
  sv: bredbandstäckning, bredbandskarta, bredbandskartläggning
  see: broadband, mobile coverage, fibre optic, dead zone, digital divide, network rollout
  see fr: éligibilité fibre, déploiement fibre
  see it: copertura ADSL
  see pt: cobertura de fibra
  see sl: bele lise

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
  see: broadband, telecom infrastructure, broadband coverage
  broader: broadband

DSL:
  bg: DSL
  cs: DSL
  da: DSL, ADSL
  de: DSL
  el: DSL, ADSL
  en: DSL, ADSL
  es: ADSL, DSL
  et: DSL, ADSL
  fi: DSL, ADSL
  fr: ADSL, DSL
  ga: DSL
  hr: DSL, ADSL
  hu: DSL, ADSL
  it: ADSL, DSL
  lt: DSL
  lv: DSL
  mt: DSL
  nl: DSL, ADSL
  pl: DSL, ADSL
  pt: ADSL, DSL
  ro: DSL
  sk: DSL, ADSL
  sl: DSL, ADSL
  sv: DSL, ADSL
  see: broadband, internet access, cable internet, cable television
  broader: broadband
  see fr: fin du cuivre
  see pl: kablówek
  see sk: kábloviek

cable internet:
  bg: кабелен интернет
  cs: kabelový internet
  da: kabelinternet
  de: Kabelinternet
  el: καλωδιακό διαδίκτυο
  en: cable internet
  es: internet por cable
  et: kaabelinternet, kaabelinterneti
  fi: kaapelinetti
  fr: internet par câble
  ga: idirlíon cábla
  hr: kabelski internet
  hu: kábelinternet, kábelinternetek
  it: internet via cavo
  lt: kabelinis internetas
  lv: kabeļinternets
  mt: internet bil-kejbil
  nl: kabelinternet
  pl: internet kablowy
  pt: internet por cabo
  ro: internet prin cablu
  sk: káblový internet
  sl: kabelski internet
  sv: kabelinternet
  see: DSL, broadband, cable television
  broader: broadband

satellite communication:
  bg: сателитна връзка, спътникови комуникации
  cs: satelitní komunikace
  da: satellitkommunikation
  de: Satellitenkommunikation, Satcom
  el: δορυφορικές επικοινωνίες
  en: satellite communication, satcom
  es: comunicaciones por satélite
  et: satelliitside
  fi: satelliittiyhteys, satelliittiviestintä, satelliittiyhteyden
  fr: communication par satellite, satcom
  ga: cumarsáid satailíte
  hr: satelitska komunikacija
  hu: műholdas kommunikáció
  it: comunicazioni satellitari
  lt: palydovinis ryšys
  lv: satelītsakari
  mt: komunikazzjoni bis-satellita
  nl: satellietcommunicatie
  pl: łączność satelitarna
  pt: comunicações por satélite
  ro: comunicații prin satelit
  sk: satelitná komunikácia
  sl: satelitske komunikacije
  sv: satellitkommunikation
  see: broadband, space, satellite internet, Starlink
  broader: telecommunications

satellite internet:
  bg: сателитен интернет
  cs: satelitní internet, satelitní připojení
  da: satellitinternet
  de: Satelliteninternet
  el: δορυφορικό διαδίκτυο, δορυφορικό ίντερνετ
  en: satellite internet, internet via satellite
  es: internet por satélite, internet satelital
  et: satelliitinternet, satelliitinterneti
  fi: satelliittinetti
  fr: internet par satellite
  ga: idirlíon satailíte
  hr: satelitski internet
  hu: műholdas internet
  it: internet satellitare, internet via satellite, internet satellite
  lt: palydovinis internetas
  lv: satelītinternets
  mt: internet bis-satellita
  nl: satellietinternet
  pl: internet satelitarny
  pt: internet por satélite, internet via satélite
  ro: internet prin satelit
  sk: satelitný internet
  sl: satelitski internet
  sv: satellitinternet
  see: satellite communication, broadband, Starlink
  broader: satellite communication

Starlink:
  bg: Starlink, Старлинк
  cs: Starlink
  da: Starlink
  de: Starlink
  el: Starlink
  en: Starlink
  es: Starlink
  et: Starlink
  fi: Starlink
  fr: Starlink
  ga: Starlink
  hr: Starlink
  hu: Starlink
  it: Starlink
  lt: Starlink
  lv: Starlink
  mt: Starlink
  nl: Starlink
  pl: Starlink
  pt: Starlink
  ro: Starlink
  sk: Starlink
  sl: Starlink
  sv: Starlink
  see: satellite internet, satellite communication
  broader: satellite internet

internet speed:
  bg: скорост на интернет, бързина на интернет
  cs: rychlost internetu
  da: internethastighed, netværkshastighed
  de: Internetgeschwindigkeit
  el: ταχύτητα διαδικτύου, ταχύτητα ίντερνετ
  en: internet speed, download speed, broadband speed
  es: velocidad de internet, velocidad de conexión
  et: interneti kiirus
  fi: nettiyhteyden nopeus, netin nopeus
  fr: débit internet, vitesse internet, débit
  ga: luas idirlín, luas leathanbhanda
  hr: brzina interneta, brzina neta
  hu: internetsebesség, netsebesség
  it: velocità internet, velocità di connessione
  lt: interneto greitis, interneto greičio
  lv: interneta ātrums
  mt: veloċità tal-internet
  nl: internetsnelheid
  pl: prędkość internetu, szybkość internetu
  pt: velocidade da internet
  ro: viteza internetului, viteză net
  sk: rýchlosť internetu
  sl: hitrost interneta, hitrost neta
  sv: internethastighet, bredbandshastighet
  see: broadband, bandwidth, internet speed test
  see da: langsomt internet
  see de: langsames Internet
  see en: slow internet
  see es: internet lento
  see fi: hidas netti
  see fr: connexion lente
  see hu: lassú internet
  see it: internet lento
  see nl: traag internet
  see pt: internet lenta
  see ro: internet lent
  see sv: långsamt internet, bredbandskollen

internet speed test:
  bg: speedtest, тест за скорост
  cs: speedtest, test rychlosti internetu
  da: speedtest, hastighedstest
  de: Speedtest, Internet-Speedtest, Breitbandmessung
  el: speedtest, τεστ ταχύτητας
  en: speed test, speedtest
  es: speedtest, test de velocidad, medir velocidad
  et: speedtest, speedtesti, kiirustest, kiirustesti
  fi: speedtest, nopeustesti
  fr: speed test, speedtest, test de débit
  ga: tástáil luais
  hr: speedtest, test brzine interneta
  hu: speedtest, sebességteszt, sebességtesztek
  it: speed test, speedtest, test velocità
  lt: speedtest, interneto greičio matavimas, interneto greičio testas
  lv: speedtest, interneta ātruma tests, interneta tests
  mt: speed test, test tal-veloċità
  nl: speedtest, snelheidstest
  pl: speedtest, test prędkości internetu
  pt: speedtest, teste de velocidade, medir velocidade
  ro: speed test, speedtest, test de viteză
  sk: speedtest, test rýchlosti internetu
  sl: speedtest, test hitrosti interneta
  sv: speedtest, hastighetstest
  see: internet speed

bandwidth:
  bg: честотна лента, капацитет на връзката
  cs: šířka pásma, propustnost
  da: båndbredde
  de: Bandbreite, Datenrate
  el: εύρος ζώνης, bandwidth
  en: bandwidth, data rate, throughput, transfer speed
  es: ancho de banda, tasa de transferencia
  et: ribalaius, läbilaskevõime
  fi: kaistanleveys, siirtonopeus, kaistanleveyden, siirtonopeuden
  fr: bande passante, débit de données
  ga: bandaleithead
  hr: propusnost mreže, širina pojasa, propusnost
  hu: sávszélesség, adatátviteli sebesség
  it: larghezza di banda, velocità di trasmissione
  lt: pralaidumas, duomenų perdavimo sparta
  lv: joslas platums, datu pārraides ātrums
  mt: bandwidth
  nl: bandbreedte, datasnelheid
  pl: przepustowość łącza, szerokość pasma, przepustowość
  pt: largura de banda
  ro: lățime de bandă, ?bandă
  sk: šírka pásma, prenosová rýchlosť, priepustnosť
  sl: pasovna širina, hitrost prenosa, prepustnost
  sv: bandbredd, dataöverföringshastighet
  see: internet speed, internet traffic, latency, quality of service
  see bg: пинг
  see cs: ping
  see en: ping, Mbps
  see es: ping, Mbps, megas
  see fr: ping, Mbit/s
  see hr: ping
  see it: ping, Mbps
  see pl: ping, megabity
  see pt: ping, Mbps, megas
  see ro: ping, Mbps
  see sk: ping
  see sl: ping

latency:
  bg: латентност
  cs: latence
  da: latenstid, forsinkelse i netværk
  de: Latenz
  el: latency, καθυστέρηση δικτύου
  en: latency
  es: latencia
  et: latentsus
  fi: viive verkossa
  fr: latence
  ga: aga folaigh
  hr: latencija
  hu: késleltetés
  it: latenza
  lt: delsa
  lv: latentums
  mt: latenza
  nl: latentie
  pl: opóźnienie sieci
  pt: latência
  ro: latență
  sk: latencia
  sl: zakasnitev omrežja
  sv: latens
  see: bandwidth, edge computing

internet traffic:
  bg: интернет трафик, трафик на данни
  cs: datový provoz, internetový provoz
  da: internettrafik, datatrafik
  de: Internetverkehr, Datenverkehr
  el: κίνηση διαδικτύου, κίνηση δεδομένων
  en: internet traffic, data traffic
  es: tráfico de internet, tráfico de datos
  et: internetiliiklus, andmeliiklus
  fi: internetliikenne, dataliikenne, internetliikenteen, dataliikenteen
  fr: trafic internet, trafic de données
  ga: trácht idirlín, trácht sonraí
  hr: internetski promet, podatkovni promet
  hu: internetforgalom, adatforgalom, internetforgalmi, adatforgalmi
  it: traffico internet, traffico dati
  lt: interneto srautas, interneto duomenų srautas
  lv: interneta trafiks, datplūsma
  mt: traffiku tal-internet, traffiku tad-data
  nl: internetverkeer, dataverkeer
  pl: ruch internetowy, ruch danych, transfer w sieci
  pt: tráfego de internet, tráfego de dados
  ro: trafic de internet, trafic de date
  sk: internetová prevádzka, dátová prevádzka
  sl: internetni promet, podatkovni promet
  sv: internettrafik, datatrafik
  see: bandwidth, network monitoring, network interconnection
  see de: Datenvolumen
  see en: data volume
  see et: andmemaht
  see fi: datamäärä
  see lv: datu apjoms
  see nl: datavolume
  see sv: datavolym

mobile network:
  bg: мобилна мрежа, мобилни комуникации, мобилна връзка
  cs: mobilní síť, mobilní komunikace, mobil síť
  da: mobilnet, mobilnetværk, mobilkommunikation
  de: Mobilfunk, Mobilfunknetz, Mobilnetz, Handynetz
  el: κινητό δίκτυο, κινητή τηλεφωνία, δίκτυο κινητής τηλεφωνίας, δίκτυα κινητής
  en: mobile network, cellular network, mobile communications
  es: red móvil, telefonía móvil, comunicaciones móviles, telefonía celular
  et: mobiilivõrk, mobiilside, mobiiliside, mobiilivõrgud
  fi: matkapuhelinverkko, mobiiliverkko, matkaviestintä
  fr: réseau mobile, téléphonie mobile, communications mobiles, réseau cellulaire
  ga: líonra móibíleach, líonra soghluaiste
  hr: mobilna mreža, pokretna mreža, mobilne komunikacije
  hu: mobilhálózat, mobiltelefon-hálózat, mobilkommunikáció, mobilhálózatok, mobiltelefon-hálózatok
  it: rete mobile, telefonia mobile, rete cellulare, rete cellulari, rete telefonica mobile
  lt: judriojo ryšio tinklas, mobilusis ryšys, mobilusis tinklas, mobilus ryšys, mobiliojo ryšio tinklas
  lv: mobilais tīkls, mobilie sakari, mobilo sakaru tīkls
  mt: network mobbli, telefonija mobbli, netwerk mobbli, mobile network
  nl: mobiel netwerk, mobiele telefonie, mobiele communicatie
  pl: sieć komórkowa, telefonia komórkowa, łączność komórkowa
  pt: rede móvel, comunicações móveis, telefonia móvel, redes móveis, rede celular, rede de telemóvel
  ro: rețea mobilă, telefonie mobilă, comunicații mobile, rețele mobile
  sk: mobilná sieť, mobilné komunikácie
  sl: mobilno omrežje, mobilne komunikacije, mobilna telefonija
  sv: mobilnät, mobiltelefonnät, mobilkommunikation, mobilnätet, mobiltelefoni
  see: 5G, mobile coverage, telecom operator
  broader: telecommunications
  see bg: мобилен, мобилни
  see cs: mobilní
  see en: phone network
  see es: red telefónica
  see fr: réseau téléphonique
  see hr: mobilni
  see lv: mobilais
  see pl: komórkowy
  see ro: rețea de telefonie
  see sk: mobilný
  see sl: mobilni

5G:
  bg: 5G, мрежа от пето поколение
  cs: 5G, síť 5G
  da: 5G, 5G-netværk
  de: 5G, 5G-Netz
  el: 5G, δίκτυο 5G
  en: 5G, fifth generation network
  es: 5G, red 5G
  et: 5G, 5G võrk
  fi: 5G, 5G-verkko
  fr: 5G, réseau 5G
  ga: 5G, líonra 5G
  hr: 5G, 5G mreža
  hu: 5G, 5G-hálózat
  it: 5G, rete 5G
  lt: 5G, 5G ryšys
  lv: 5G, 5G tīkls
  mt: 5G, network 5G
  nl: 5G, 5G-netwerk
  pl: 5G, sieć 5G, internet 5G, technologia 5G
  pt: 5G, rede 5G
  ro: 5G, rețea 5G
  sk: 5G, sieť 5G
  sl: 5G, omrežje 5G
  sv: 5G, 5G-nät
  see: mobile network, 4G, private mobile network, mobile coverage, mobile router, network slicing
  broader: mobile network

4G:
  bg: LTE, 4G
  cs: LTE, 4G
  da: LTE, 4G
  de: LTE, 4G
  el: LTE, 4G
  en: LTE, 4G
  es: LTE, 4G
  et: LTE, 4G
  fi: LTE, 4G
  fr: LTE, 4G, réseau 4G
  ga: LTE, 4G
  hr: LTE, 4G
  hu: LTE, 4G
  it: LTE, 4G
  lt: LTE, 4G
  lv: LTE, 4G
  mt: LTE, 4G
  nl: LTE, 4G
  pl: LTE, 4G
  pt: LTE, 4G
  ro: LTE, 4G
  sk: LTE, 4G
  sl: LTE, 4G
  sv: LTE, 4G
  see: mobile network, 5G, mobile coverage
  broader: mobile network

private mobile network:
  bg: частна 5G мрежа, частна мобилна мрежа
  cs: privátní síť 5G, kampusová síť 5G
  da: privat 5G-net, privat mobilnet
  de: privates 5G-Netz, 5G-Campusnetz, ?Campusnetz
  el: ιδιωτικό δίκτυο 5G
  en: private mobile network, private 5G, 5G campus network
  es: red 5G privada, red privada móvil
  et: privaatne 5G võrk, erivõrk, erivõrgu
  fi: yksityisverkko, yksityinen 5G-verkko, paikallisverkko 5G
  fr: réseau mobile privé, 5G privée
  ga: líonra 5G príobháideach
  hr: privatna 5G mreža, privatna mobilna mreža
  hu: privát 5G-hálózat, 5G campushálózat
  it: rete 5G privata, rete mobile privata
  lt: privatus 5G tinklas
  lv: privātais 5G tīkls
  mt: network 5G privat
  nl: privaat 5G-netwerk, privaat mobiel netwerk
  pl: prywatna sieć 5G, sieć kampusowa 5G
  pt: rede 5G privada, rede móvel privada
  ro: rețea 5G privată
  sk: privátna 5G sieť, kampusová sieť 5G
  sl: zasebno omrežje 5G
  sv: privat 5G-nät, privat mobilnät
  see: 5G, industry 4.0, edge computing, campus network
  broader: mobile network

mobile coverage:
  bg: мобилно покритие, покритие на мобилна мрежа, ?обхват, карта на покритието, мобилен сигнал
  cs: pokrytí mobilním signálem, mobilní signál, pokrytí signálem, ?signál, mapa pokrytí, ?pokrytí
  da: mobildækning, dækningskort, ?dækning, mobilsignal
  de: Mobilfunkabdeckung, Netzabdeckung, Handyempfang, ?Empfang
  el: κάλυψη κινητής τηλεφωνίας, κάλυψη δικτύου, σήμα κινητού, χάρτης κάλυψης
  en: mobile coverage, network coverage, phone signal, mobile signal, ?reception
  es: cobertura móvil, cobertura de red, mapa de cobertura
  et: mobiililevi, mobiilside katvus, ?levi, leviala
  fi: mobiiliverkon kuuluvuus, kuuluvuuskartta, verkon peitto, kuuluvuus, kenttä puhelimessa, kuuluvuuden
  fr: couverture mobile, couverture réseau, carte de couverture
  ga: clúdach móibíleach, comhartha fóin
  hr: pokrivenost mobilnom mrežom, pokrivenost signalom, ?signal, karta pokrivenosti
  hu: mobillefedettség, hálózati lefedettség, térerő, ?lefedettség
  it: copertura mobile, copertura di rete, copertura cellulare
  lt: mobiliojo ryšio aprėptis, ryšio aprėptis, ryšio zona, ryšio žemėlapis, ryšio aprėpčių
  lv: mobilo sakaru pārklājums, tīkla pārklājums, ?zona
  mt: kopertura mobbli, sinjal tal-mowbajl
  nl: mobiele dekking, netwerkdekking, mobiel bereik, ?bereik
  pl: zasięg sieci komórkowej, zasięg sieci, ?zasięg, mapa zasięgu
  pt: cobertura móvel, cobertura de rede, cobertura de telemóvel, ?cobertura
  ro: acoperire mobilă, acoperire de rețea, semnal mobil, ?semnal, semnal telefon, hartă acoperire
  sk: pokrytie mobilným signálom, mobilný signál, ?signál, mapa pokrytia, ?pokrytie
  sl: pokritost z mobilnim signalom, mobilni signal, ?signal, karta pokritosti, pokritost s signalom
  sv: mobiltäckning, täckningskarta, nättäckning, ?täckning
  see: mobile network, mobile mast, broadband coverage, dead zone, 5G, 4G
  see bg: няма обхват
  see da: dårlig dækning
  see lt: blogas ryšys
  see sv: dålig täckning

mobile mast:
  bg: базова станция, мобилна антена, клетъчна кула, антени на оператори
  cs: základnová stanice, vysílač mobilní sítě, BTS, ?stožár
  da: mobilmast, basisstation, antennemast, mobilantenne, telemast
  de: Mobilfunkmast, Mobilfunkstandort, Basisstation, Funkmast, Handymast, Sendemast, Mobilfunkantenne, Sendemasten
  el: σταθμός βάσης, κεραία κινητής τηλεφωνίας, κεραίες κινητής
  en: mobile mast, cell tower, base station, phone mast
  es: antena de telefonía, estación base, torre de telefonía, antenas móviles
  et: mobiilimast, tugijaam, sidemast, mobiilimasti, sidemasti
  fi: tukiasema, matkapuhelinmasto, linkkitorni, ?mastot
  fr: antenne relais, station de base, pylône mobile
  ga: crann fóin, bunstáisiún, crann cumarsáide, bunstáisiúin
  hr: bazna stanica, antenski stup, odašiljač mobitel
  hu: bázisállomás, mobiltorony, adótorony, mobiltornyok, átjátszó, antennatorony, adótornyok
  it: stazione radio base, antenna telefonica, ripetitore, ripetitore telefonico
  lt: bazinė stotis, judriojo ryšio bokštas
  lv: bāzes stacija, mobilo sakaru masts
  mt: antenna tal-mowbajl, stazzjon bażi
  nl: zendmast, antenne-installatie, basisstation, gsm-mast, antennemast
  pl: stacja bazowa, maszt telefonii komórkowej, BTS, ?maszty, nadajnik komórkowy
  pt: antena de telecomunicações, estação base, torre de telecomunicações, antena de telemóvel
  ro: stație de bază, antenă de telefonie, turn de telecomunicații, antenă GSM, turn GSM
  sk: základňová stanica, mobilný vysielač, BTS, ?stožiar
  sl: bazna postaja, antenski stolp, oddajnik mobilni
  sv: mobilmast, basstation, telemast, mobilmaster, mobilantenn, ?master
  see: mobile coverage, mobile network, electromagnetic field, antenna
  broader: telecom infrastructure
  see es: repetidor

radio spectrum:
  bg: радиочестотен спектър, радиочестоти, ?честоти
  cs: rádiové spektrum, kmitočtové spektrum, rádiové frekvence, ?frekvence, kmitočty
  da: radiofrekvenser, frekvensspektrum
  de: Funkfrequenzen, Frequenzspektrum
  el: ραδιοφάσμα, ραδιοσυχνότητες, ?συχνότητες, ?φάσμα
  en: radio spectrum, radio frequencies, ?frequencies, frequency bands
  es: espectro radioeléctrico, radiofrecuencias, frecuencias de radio, ?frecuencias, bandas de frecuencia
  et: raadiosagedused, raadiospekter
  fi: radiotaajuudet, taajuudet, radiospektri
  fr: spectre radioélectrique, fréquences radio, ?fréquences, bandes de fréquences
  ga: speictream raidió, minicíochtaí raidió
  hr: radiofrekvencijski spektar, radijske frekvencije, ?frekvencije
  hu: rádióspektrum, rádiófrekvenciák, rádióspektrumok
  it: spettro radio, frequenze radio, bande di frequenza
  lt: radijo dažniai, radijo spektras
  lv: radiofrekvenču spektrs, radiofrekvences
  mt: spettru tar-radju, frekwenzi tar-radju
  nl: radiospectrum, radiofrequenties, frequentieruimte
  pl: widmo radiowe, częstotliwości radiowe, ?częstotliwości, ?pasmo
  pt: espetro radioelétrico, frequências de rádio, ?frequências, faixas de frequência, ?espectro
  ro: spectru radio, frecvențe radio, ?frecvențe, benzi de frecvență
  sk: rádiové spektrum, rádiové frekvencie, ?frekvencie
  sl: radijski spekter, radijske frekvence, ?frekvence
  sv: radiospektrum, radiofrekvenser
  see: mobile network, telecom regulator, antenna
  see de: Frequenzvergabe
  see en: frequency allocation
  see fr: attribution de fréquences, ANFR
  see sv: frekvenstilldelning

roaming:
  bg: роуминг, интернет в чужбина
  cs: roaming, volání v zahraničí, data v zahraničí
  da: roaming
  de: Roaming
  el: περιαγωγή, roaming
  en: roaming, phone abroad, roaming charges, mobile abroad
  es: itinerancia, roaming, internet en el extranjero
  et: rändlus, roaming, rändlused
  fi: verkkovierailu, roaming
  fr: itinérance, roaming, frais d'itinérance, téléphone à l'étranger
  ga: fánaíocht, roaming, fánaíochta
  hr: roaming, internet u inozemstvu
  hu: roaming, barangolás
  it: roaming, internet all'estero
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
  see es: llamar al extranjero
  see it: telefonare all'estero

SIM card:
  bg: SIM карта, СИМ карта, SIM карти, SIM
  cs: SIM karta, SIMka, SIM
  da: SIM-kort, simkort, sim
  de: SIM-Karte, SIM
  el: κάρτα SIM, SIM
  en: SIM card, SIM
  es: tarjeta SIM, SIM
  et: SIM-kaart
  fi: SIM-kortti, SIM, simmikortti
  fr: carte SIM
  ga: cárta SIM
  hr: SIM kartica, SIM
  hu: SIM-kártya, szimkártya, SIM
  it: scheda SIM, SIM, carta SIM
  lt: SIM kortelė
  lv: SIM karte
  mt: SIM card
  nl: simkaart, sim
  pl: karta SIM, SIM
  pt: cartão SIM, cartões SIM, chip de celular, ?SIM
  ro: cartelă SIM, SIM, cartele SIM, cartelă, cartele
  sk: SIM karta, SIMka, SIM
  sl: kartica SIM, SIM, SIM kartica
  sv: SIM-kort, simkort, sim
  see: mobile tariff, smartphone, eSIM, prepaid mobile, machine-to-machine communication
  see it: schede telefoniche
  see pl: starter

eSIM:
  bg: eSIM
  cs: eSIM
  da: eSIM
  de: eSIM
  el: eSIM
  en: eSIM
  es: eSIM
  et: eSIM
  fi: eSIM
  fr: eSIM
  ga: eSIM
  hr: eSIM
  hu: eSIM
  it: eSIM
  lt: eSIM
  lv: eSIM
  mt: eSIM
  nl: eSIM
  pl: eSIM
  pt: eSIM
  ro: eSIM
  sk: eSIM
  sl: eSIM
  sv: eSIM
  see: SIM card, prepaid mobile
  broader: SIM card

mobile tariff:
  bg: мобилен план, абонаментен план за телефон, абонамент за телефон, тарифен план, мобилни планове
  cs: mobilní tarif, datový tarif, paušál
  da: mobilabonnement
  de: Mobilfunktarif, Handytarif, Handyvertrag, Mobilfunkvertrag, Allnet-Flat
  el: πρόγραμμα κινητής, συμβόλαιο κινητού
  en: mobile tariff, phone plan, data plan, phone contract, mobile contract, mobile phone plan
  es: tarifa móvil, tarifa de datos, plan de datos
  et: mobiilipakett, andmepakett
  fi: matkapuhelinliittymä, puhelinliittymä, liittymä, kännykkäliittymä
  fr: forfait mobile, forfait téléphonique, forfaits mobiles, abonnement mobile, abonnement téléphonique
  ga: plean fóin, plean sonraí
  hr: mobilna tarifa, podatkovni paket, tarifa za mobitel, pretplata za mobitel
  hu: mobiltarifa, mobil-előfizetés, mobilcsomag, telefon-előfizetés
  it: tariffa mobile, piano telefonico, offerte telefoniche, offerte mobile, tariffa telefonica
  lt: mobiliojo ryšio planas
  lv: mobilo sakaru tarifs, tarifu plāni, mobilais tarifs
  mt: pjan tal-mowbajl, pjan tal-mobile
  nl: mobiel abonnement, telefoonabonnement, sim only, gsm-abonnement, belbundel
  pl: abonament telefoniczny, taryfa komórkowa, abonament komórkowy, telefon na abonament
  pt: tarifário móvel, plano de telemóvel, tarifário de telemóvel, pacotes de telemóvel
  ro: abonament de telefonie mobilă, tarif mobil, abonamente telefon, abonamente mobile, ofertă telefonie
  sk: mobilný paušál, dátový balík, paušál na mobil, mobilná tarifa
  sl: mobilni paket, naročnina za telefon, paket za telefon
  sv: mobilabonnemang, surfpott
  see: mobile network, SIM card, price comparison, mobile data, prepaid mobile, roaming
  see bg: неограничени минути
  see cs: volání neomezeně
  see da: billigt mobilabonnement
  see hr: neograničeni internet
  see lt: Pildyk
  see lv: Zelta zivtiņa
  see sl: neomejeni klici

mobile data:
  bg: мобилни данни
  cs: mobilní data
  da: mobildata, mobilt bredbånd
  de: mobile Daten, mobiles Internet
  el: δεδομένα κινητής
  en: mobile data, mobile internet, mobile broadband
  es: datos móviles, internet móvil, banda ancha móvil
  et: mobiilne andmeside, mobiilne internet
  fi: mobiilidata, mobiililaajakaista
  fr: données mobiles, internet mobile
  ga: sonraí móibíleacha
  hr: mobilni podaci
  hu: mobilinternet, mobilinternetek
  it: dati mobili, internet mobile, banda larga mobile
  lt: mobilusis internetas, mobilieji duomenys, mobilus internetas
  lv: mobilie dati, mobilais internets
  mt: data mobbli
  nl: mobiele data, mobiel internet
  pl: internet mobilny
  pt: dados móveis
  ro: date mobile
  sk: mobilné dáta
  sl: mobilni podatki
  sv: mobildata, mobilsurf, mobilt bredband
  see: mobile tariff, mobile network, prepaid mobile, mobile router

prepaid mobile:
  bg: предплатена карта
  cs: předplacená karta
  da: taletidskort
  de: Prepaid-Karte
  el: κάρτα κινητού, καρτοκινητό
  en: prepaid SIM
  es: tarjeta prepago móvil
  et: kõnekaart, kõnekaardi
  fi: prepaid-liittymä
  fr: carte prépayée
  ga: cárta SIM réamhíoctha
  hr: prepaid kartica
  hu: feltöltőkártya
  it: SIM prepagata
  lt: išankstinio mokėjimo kortelė
  lv: priekšapmaksas karte
  mt: top-up, prepaid mobile
  nl: prepaid simkaart
  pl: telefon na kartę
  pt: cartão pré-pago móvel
  ro: cartelă prepay
  sk: predplatená karta
  sl: predplačniška kartica
  sv: kontantkort
  see: mobile tariff, SIM card, prepaid, eSIM, mobile data
  broader: mobile tariff

smartphone:
  bg: смартфон, мобилен телефон, мобилни телефони, GSM апарат
  cs: chytrý telefon, mobilní telefon, mobil, smartphone
  da: smartphone, mobiltelefon, mobil
  de: Smartphone, Handy, Mobiltelefon, Handys
  el: έξυπνο κινητό, κινητό τηλέφωνο, smartphone, κινητό
  en: smartphone, mobile phone, cell phone, ?phone
  es: teléfono móvil, smartphone, teléfono inteligente, móvil
  et: nutitelefon, mobiiltelefon, mobiil, mobiili
  fi: älypuhelin, matkapuhelin, kännykkä, älypuhelimen
  fr: smartphone, téléphone mobile, téléphone portable, ?mobile
  ga: fón cliste, fón póca, fón, fóin
  hr: pametni telefon, mobitel, smartphone
  hu: okostelefon, mobiltelefon, mobil, mobiltelefonok
  it: smartphone, cellulare, telefono cellulare, cellulari, telefonino
  lt: išmanusis telefonas, mobilusis telefonas, mobilieji telefonai, išmanieji telefonai
  lv: viedtālrunis, mobilais tālrunis, mobilais telefons
  mt: smartphone, mowbajl, mobile, mowbajls, smartphones
  nl: smartphone, mobiele telefoon, gsm, mobieltje, gsm's
  pl: smartfon, telefon komórkowy
  pt: smartphone, telemóvel, telemóveis, celular
  ro: smartphone, telefon mobil, telefoane mobile, celular
  sk: smartfón, mobilný telefón, mobil, smartphone
  sl: pametni telefon, mobilni telefon, mobitel, smartphone
  sv: smartphone, mobiltelefon, smarttelefon, mobil
  see: mobile app, mobile device management, telephone, iPhone, tablet computer, Android
  see fi: mobiililaite

iPhone:
  bg: iPhone
  cs: iPhone
  da: iPhone
  de: iPhone
  el: iPhone
  en: iPhone
  es: iPhone
  et: iPhone
  fi: iPhone
  fr: iPhone
  ga: iPhone
  hr: iPhone
  hu: iPhone
  it: iPhone
  lt: iPhone
  lv: iPhone
  mt: iPhone
  nl: iPhone
  pl: iPhone
  pt: iPhone
  ro: iPhone
  sk: iPhone
  sl: iPhone
  sv: iPhone
  see: smartphone, tablet computer, Android
  broader: smartphone

tablet computer:
  bg: таблет
  cs: tablet
  da: tablet
  de: Tablet
  el: tablet, τάμπλετ
  en: tablet
  es: tableta
  et: tahvelarvuti, tahvel
  fi: tabletti
  fr: tablette
  ga: táibléad
  hr: tablet
  hu: tablet, táblagép
  it: tablet
  lt: planšetė, planšetinis kompiuteris
  lv: planšetdators, planšete, planšešu
  mt: tablet
  nl: tablet
  pl: tablet
  pt: tablet
  ro: tabletă digitală, ?tabletă
  sk: tablet
  sl: tablični računalnik, tablica
  sv: surfplatta
  see: smartphone, computer, iPhone, Android
  broader: computer

telephone:
  bg: телефон, телефония, телефонен, телефонни
  cs: telefon, telefonie, telefonní
  da: telefon, telefoni
  de: Telefon, Telefonie
  el: τηλέφωνο, τηλεφωνία, τηλεφωνικός
  en: telephone, telephony
  es: teléfono, telefonía
  et: telefon, telefoniside
  fi: puhelin, puheliikenne, puhelimet
  fr: téléphone, téléphonie
  ga: teileafón, teileafónaíocht, guthán, gutháin, teileafónaíochta
  hr: telefon, telefonija, telefonski
  hu: telefon, telefónia
  it: telefono, telefonia
  lt: telefonas, telefonija
  lv: tālrunis, telefonija, telefons
  mt: telefown, telefonija, telefon, telefons
  nl: telefoon, telefonie
  pl: telefon, telefonia, telefoniczny
  pt: telefone, telefonia
  ro: telefon, telefonie, telefoane
  sk: telefón, telefónia, telefónny
  sl: telefon, telefonija, telefonski
  sv: telefon, telefoni
  see: internet telephony, telephone number, smartphone, landline, phone call

landline:
  bg: стационарен телефон
  cs: pevná linka, pevných linek
  da: fastnettelefon, fastnet
  de: Festnetz, Festnetztelefon, Festnetzanschluss
  el: σταθερή τηλεφωνία
  en: landline, fixed line, landline phone
  es: teléfono fijo, telefonía fija
  et: lauatelefon
  fi: lankapuhelin, lankapuhelimet
  fr: ligne fixe, téléphone fixe, téléphonie fixe
  ga: líne talún
  hr: fiksna linija, fiksni telefon
  hu: vezetékes telefon
  it: telefono fisso, telefonia fissa, rete fissa
  lt: fiksuotasis telefonas
  lv: fiksētais tālrunis
  mt: linja fissa
  nl: vaste lijn, vaste telefoon, vaste telefonie
  pl: telefon stacjonarny, telefon domowy, telefonia stacjonarna
  pt: telefone fixo
  ro: telefon fix
  sk: pevná linka, pevných liniek
  sl: stacionarni telefon, stacionarni
  sv: fast telefoni, fast telefon
  see: telephone, phone call
  broader: telephone

phone call:
  bg: обаждам се
  cs: volat, telefonovat
  da: ringe, telefonopkald
  de: Anruf, Telefonat
  el: τηλεφωνική κλήση
  en: phone call, call, telephone call
  es: llamar por teléfono, ?llamada
  et: helistamine, telefonikõne, helistamise
  fi: puhelu, soittaa
  fr: appel téléphonique
  ga: glao teileafóin
  hr: zvati, nazvati
  hu: telefonálni, hívás, felhívni, telefonhívás
  it: ?chiamata, telefonata
  lt: skambinti, skambutis, skambučio
  lv: zvanīt, zvans
  mt: ċempel, telefonata
  nl: bellen, telefoneren, telefoongesprek, telefoonoproep
  pl: dzwonić, połączenie telefoniczne, rozmowa telefoniczna
  pt: ?chamada, telefonema
  ro: ?apel, ?apeluri, ?sun
  sk: volať, telefonovať
  sl: klicati
  sv: ringa, samtal, telefonsamtal
  see: telephone, landline

telephone number:
  bg: телефонен номер, телефонни номера, номер на телефон
  cs: telefonní číslo, telefonní čísla, číslo telefonu, telefonní kontakt, telefonních čísel
  da: telefonnummer, telefonnumre, mobilnummer, ?nummer
  de: Telefonnummer, Rufnummer, Handynummer, ?Nummer
  el: αριθμός τηλεφώνου
  en: telephone number, phone number
  es: número de teléfono
  et: telefoninumber, telefoninumbrid
  fi: puhelinnumero
  fr: numéro de téléphone, numéros de téléphone, ?numéro
  ga: uimhir theileafóin, uimhir fóin, uimhreacha teileafóin
  hr: telefonski broj, broj telefona, broj mobitela
  hu: telefonszám, telefonszámok, mobilszám
  it: numero di telefono, ?numero
  lt: telefono numeris, telefonų numeriai
  lv: tālruņa numurs, telefona numurs
  mt: numru tat-telefon, numru tat-telefown, numru tal-mowbajl
  nl: telefoonnummer, ?nummer, mobiel nummer
  pl: numer telefonu, ?numer, telefon kontaktowy
  pt: número de telefone, número de telemóvel
  ro: număr de telefon, numere de telefon
  sk: telefónne číslo, číslo telefónu, telefónny kontakt, telefónnych čísiel
  sl: telefonska številka, številka telefona
  sv: telefonnummer, telefonnumret, mobilnummer, ?nummer
  see: telephone, telephone directory, area code, number portability, hotline
  broader: contact details

telephone directory:
  bg: телефонен указател
  cs: telefonní seznam
  da: telefonbog, nummeroplysning
  de: Telefonbuch, Telefonverzeichnis
  el: τηλεφωνικός κατάλογος
  en: phone directory, telephone directory, phone book
  es: guía telefónica, listín telefónico
  et: telefoniraamat, numbri otsing, telefoniraamatu
  fi: puhelinluettelo, numerotiedustelu, numeropalvelu
  fr: annuaire téléphonique, annuaire inversé
  ga: eolaí teileafóin
  hr: telefonski imenik
  hu: telefonkönyv, tudakozó
  it: elenco telefonico
  lt: telefonų knyga, kieno numeris
  lv: tālruņu katalogs, kam pieder numurs
  mt: direttorju tat-telefon
  nl: telefoonboek, telefoongids
  pl: książka telefoniczna, książek telefonicznych
  pt: lista telefónica
  ro: carte de telefon, agendă telefonică
  sk: telefónny zoznam
  sl: telefonski imenik
  sv: telefonkatalog, nummerupplysning
  see: telephone number, useful phone numbers, area code

area code:
  bg: код за избиране, телефонни кодове
  cs: předvolba
  da: områdenummer
  de: Vorwahl, Ortsnetzkennzahl
  el: τηλεφωνικός κωδικός
  en: area code, dialling code
  es: prefijo telefónico, ?prefijo
  et: suunakood
  fi: suuntanumero
  fr: indicatif téléphonique
  ga: cód diailithe
  hr: pozivni broj
  hu: körzetszám, körzetszámok
  it: prefisso telefonico, ?prefisso
  lt: telefono kodas
  lv: tālruņa kods
  mt: kodiċi tat-telefon
  nl: netnummer, zonenummer
  pl: numer kierunkowy
  pt: indicativo telefónico
  ro: prefix telefonic, ?prefix
  sk: predvoľba, predvolieb
  sl: klicna koda
  sv: riktnummer
  see: telephone number, telephone directory

internet telephony:
  bg: интернет телефония, VoIP, обаждания през интернет
  cs: internetová telefonie, VoIP, volání přes internet
  da: IP-telefoni, VoIP
  de: IP-Telefonie, Internettelefonie, VoIP
  el: τηλεφωνία μέσω διαδικτύου, VoIP, τηλεφωνία VoIP
  en: internet telephony, VoIP, IP telephony, cloud telephony
  es: telefonía IP, VoIP, telefonía por internet, telefonía en la nube
  et: internetitelefon, VoIP, IP-telefon
  fi: nettipuhelu, VoIP, IP-puhelu
  fr: téléphonie IP, VoIP, téléphonie sur internet, téléphonie cloud
  ga: teileafónaíocht idirlín, VoIP
  hr: internetska telefonija, VoIP, IP telefonija, pozivi preko interneta
  hu: internettelefon, VoIP, IP-telefónia
  it: telefonia IP, VoIP, telefonia via internet, telefonia cloud, telefono via internet
  lt: interneto telefonija, VoIP, IP telefonija
  lv: interneta telefonija, VoIP, IP telefonija
  mt: telefonija bl-internet, VoIP
  nl: internettelefonie, VoIP, IP-telefonie
  pl: telefonia internetowa, VoIP, telefonia IP, rozmowy przez internet
  pt: telefonia IP, VoIP, chamadas pela internet, telefone pela internet
  ro: telefonie prin internet, VoIP, telefonie IP
  sk: internetová telefónia, VoIP, IP telefónia, volanie cez internet
  sl: internetna telefonija, VoIP, IP-telefonija, klici prek interneta
  sv: IP-telefoni, VoIP, internettelefoni
  see: telephone system, telephone, video conferencing
  broader: telephone
  see en: IP phone
  see fr: softphone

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
  bg: SMS, текстово съобщение, кратко съобщение, SMS-и, есемес
  cs: SMS, textová zpráva, esemeska, SMSky, esemesek
  da: SMS, sms-besked, tekstbesked, sende sms, sms-tjeneste, sms'er
  de: SMS, Kurznachricht, SMS-Versand, Textnachricht, SMS versenden
  el: SMS, γραπτό μήνυμα, σύντομο μήνυμα, μηνύματα SMS
  en: text message, SMS, send SMS
  es: SMS, mensaje de texto, enviar SMS, ?mensaje
  et: SMS, tekstisõnum, lühisõnum, tekstsõnum
  fi: tekstiviesti, SMS, tekstarit, tekstiviestit, tekstiviestipalvelu
  fr: SMS, texto, envoi de SMS, textos, SMS pro, message texte
  ga: téacsteachtaireacht, SMS, téacsanna, téacs fóin
  hr: SMS, tekstualna poruka, SMS poruka, SMS-ovi, slanje SMS
  hu: SMS, szöveges üzenet, SMS-küldés, sms-ek, SMS-t küldeni
  it: sms, messaggio di testo, invio SMS, ?messaggi, messaggino, messaggio SMS
  lt: SMS, trumpoji žinutė, tekstinė žinutė, ?žinutė, ?žinučių
  lv: SMS, īsziņa
  mt: SMS, messaġġ testwali
  nl: sms, tekstbericht, sms-dienst, sms'en, sms-bericht, sms versturen
  pl: SMS, wiadomość tekstowa, SMS-y, esemes, wysyłka SMS, wiadomości SMS
  pt: SMS, mensagem de texto, mensagens de texto, enviar SMS, ?mensagem
  ro: SMS, mesaj text, trimit SMS, SMS-uri, ?mesaj
  sk: SMS, textová správa, esemeska, SMSka, esemesiek
  sl: SMS, kratko sporočilo, besedilno sporočilo, SMS-i, sporočila SMS, SMS sporočilo
  sv: sms, textmeddelande, skicka sms, sms-tjänst, sms-utskick
  see: instant messaging, push notification
  see bg: съобщение, съобщения
  see cs: SMS brána, hromadné SMS
  see el: μαζικά SMS
  see hr: poruka
  see mt: messaġġ
  see sk: hromadné SMS

push notification:
  bg: push известие, известия на телефона
  cs: push notifikace, upozornění na mobil, notifikace do mobilu
  da: pushbesked, pushnotifikation
  de: Push-Benachrichtigung, Push-Nachricht
  el: ειδοποίηση push
  en: push notifications, push messages
  es: notificación push, notificaciones push
  et: tõuketeade, tõuketeated
  fi: push-ilmoitus, push-ilmoituksen
  fr: notification push, alerte push
  ga: fógra brú
  hr: push obavijest
  hu: push értesítés
  it: notifica push
  lt: tiesioginis pranešimas
  lv: pašpiegādes paziņojums
  mt: notifika push
  nl: pushmelding, pushbericht
  pl: powiadomienie push, push
  pt: notificação push, notificações push
  ro: notificare push, notificări push
  sk: push notifikácia
  sl: potisno obvestilo
  sv: pushnotis, pushmeddelande
  see: text message, mobile app, alert notification
  see de: Benachrichtigungsdienst
  see el: υπηρεσία ειδοποιήσεων
  see en: notification service
  see es: servicio de notificaciones
  see et: teavitusteenus, teavitusteenused
  see fi: ilmoituspalvelu
  see fr: service de notification
  see ga: seirbhís fógraí
  see hr: usluga obavijesti
  see hu: értesítési szolgáltatás
  see it: servizio di notifica
  see lt: pranešimų paslauga
  see lv: paziņojumu pakalpojums
  see mt: servizz ta' notifika
  see nl: notificatiedienst
  see pl: usługa powiadomień
  see pt: serviço de notificações
  see ro: serviciu de notificări
  see sk: notifikačná služba, notifikačných služieb
  see sl: storitev obveščanja
  see sv: aviseringstjänst

fax:
  bg: факс
  cs: fax
  da: fax, telefax
  de: Fax, Telefax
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
  see de: Faxserver

video conferencing:
  bg: видеоконференция, онлайн среща, видеоразговор, видео разговор
  cs: videokonference, online schůzka, videohovor, videokonferenční, online porada
  da: videokonference, videomøde, onlinemøde, videoopkald, virtuelt møde
  de: Videokonferenz, Online-Meeting, Webkonferenz, Videocall, Videoanruf
  el: τηλεδιάσκεψη, βιντεοδιάσκεψη, διαδικτυακή συνάντηση, βιντεοκλήση
  en: video conferencing, video conference, online meeting, video call, videoconference
  es: videoconferencia, reunión en línea, videollamada, reunión online
  et: videokonverents, veebikoosolek, videokõne, videokoosolek, veebikohtumine, veebikohtumise
  fi: videoneuvottelu, verkkokokous, videopuhelu, etäkokous, videokokous, verkkokokouksen
  fr: visioconférence, visio, réunion en ligne, appel vidéo, vidéoconférence
  ga: físchomhdháil, cruinniú ar líne, físghlao, físghlaonna, físchomhdhálacha, físchomhdhála
  hr: videokonferencija, online sastanak, videopoziv, video konferencija, online sastanci
  hu: videokonferencia, online értekezlet, videohívás, online meeting, videokonferenciák, online megbeszélés
  it: videoconferenza, riunione online, videochiamata, videocall
  lt: vaizdo konferencija, nuotolinis susitikimas, vaizdo skambutis, video skambutis, vaizdo skambučiai, video konferencija
  lv: videokonference, tiešsaistes sanāksme, videozvans, tiešsaistes tikšanās
  mt: vidjokonferenza, laqgħa onlajn, video call, laqgħat online
  nl: videovergaderen, videoconferentie, online vergadering, videobellen, videogesprek, videocall
  pl: wideokonferencja, spotkanie online, wideorozmowa, rozmowa wideo
  pt: videoconferência, reunião online, videochamada, reuniões online
  ro: videoconferință, ședință online, apel video, apeluri video
  sk: videokonferencia, online stretnutie, videohovor, online porada
  sl: videokonferenca, spletni sestanek, videoklic, sestanek na daljavo
  sv: videokonferens, videomöte, digitalt möte, webbmöte, videosamtal, onlinemöte
  see: webinar, collaboration software, Zoom, Microsoft Teams, instant messaging, Jitsi

Zoom:
  bg: ?Zoom
  cs: ?Zoom
  da: ?Zoom
  de: ?Zoom
  el: ?Zoom
  en: ?Zoom
  es: ?Zoom
  et: ?Zoom
  fi: ?Zoom
  fr: ?Zoom
  ga: ?Zoom
  hr: ?Zoom
  hu: ?Zoom
  it: ?Zoom
  lt: ?Zoom
  lv: ?Zoom
  mt: ?Zoom
  nl: ?Zoom
  pl: ?Zoom
  pt: ?Zoom
  ro: ?Zoom
  sk: ?Zoom
  sl: ?Zoom
  sv: ?Zoom
  see: video conferencing
  broader: video conferencing

Jitsi:
  bg: Jitsi
  cs: Jitsi
  da: Jitsi
  de: Jitsi
  el: Jitsi
  en: Jitsi
  es: Jitsi
  et: Jitsi
  fi: Jitsi
  fr: Jitsi
  ga: Jitsi
  hr: Jitsi
  hu: Jitsi
  it: Jitsi
  lt: Jitsi
  lv: Jitsi
  mt: Jitsi
  nl: Jitsi
  pl: Jitsi
  pt: Jitsi
  ro: Jitsi
  sk: Jitsi
  sl: Jitsi
  sv: Jitsi
  see: video conferencing
  broader: video conferencing

webinar:
  bg: уебинар, онлайн семинар, webinar
  cs: webinář, online seminář
  da: webinar, onlinekursus live
  de: Webinar, Online-Seminar
  el: διαδικτυακό σεμινάριο, webinar
  en: webinar, online seminar
  es: webinar, seminario web, seminario en línea, webinars, seminario online, webinario
  et: veebiseminar, webinar
  fi: webinaari, verkkoseminaari, nettiseminaari
  fr: webinaire, séminaire en ligne, webinar, conférence en ligne
  ga: seimineár gréasáin, webinar, seimineáir ghréasáin
  hr: webinar, internetski seminar, online predavanje
  hu: webinárium, online szeminárium, webinár, webináriumok
  it: webinar, seminario online
  lt: internetinis seminaras, vebinaras, webinaras
  lv: vebinārs, tiešsaistes seminārs
  mt: webinar, seminar onlajn, webinars
  nl: webinar, online seminar
  pl: webinar, webinarium, seminarium internetowe
  pt: webinar, seminário online, webinars, webinário
  ro: webinar, seminar online, webinare
  sk: webinár, online seminár
  sl: spletni seminar, webinar, webinarji, webinar online, spletno predavanje
  sv: webbinarium, webbseminarium, webinar, webinarium, onlineseminarium
  see: video conferencing, course
  see en: web conference, online event
  see it: conferenza online
  see pl: szkolenie online

video streaming:
  bg: видео стрийминг, стрийминг, стрийм
  cs: streamování videa, stream, streaming
  da: videostreaming, streaming
  de: Video-Streaming, Streaming, Stream
  el: ροή βίντεο
  en: video streaming, webcast, ?stream
  es: streaming de vídeo, retransmisión
  et: video voogedastus, striimimine, striim
  fi: videon suoratoisto, striimaus, striimi, striimata
  fr: diffusion vidéo en continu, diffusion en ligne, stream
  ga: físsruthú, físsruthaithe
  hr: strujanje videozapisa, streaming, stream
  hu: videostreaming, stream
  it: streaming video, diretta video
  lt: vaizdo srautinis siuntimas
  lv: video straumēšana
  mt: video streaming
  nl: videostreaming, streaming
  pl: streaming wideo, transmisja wideo, transmisja, stream
  pt: transmissão de vídeo
  ro: streaming video
  sk: streamovanie videa, stream, streaming
  sl: pretakanje videa, streaming
  sv: videoströmning, streaming
  see: content delivery network, streaming service, webcam, live stream, transcoding
  see sl: prenos tekme

live stream:
  bg: livestream, предаване на живо, излъчване на живо
  cs: live stream, živé vysílání, přímý přenos, živě
  da: livestreaming, livestream, streame live, direkte udsendelse
  de: Livestream, Live-Übertragung
  el: live streaming, ζωντανή μετάδοση, λάιβ μετάδοση
  en: live stream, livestream, live broadcast
  es: retransmisión en directo, emisión en directo, ?directo, streaming en vivo, transmisión en vivo
  et: live, otseülekanne, otseülekanded, otseülekande
  fi: livelähetys, livestream, suora lähetys
  fr: ?live, livestream, diffusion en direct, retransmission en direct
  ga: craoladh beo, beo
  hr: livestream, prijenos uživo, uživo
  hu: livestream, élő közvetítés, élő adás
  it: live streaming, diretta streaming, trasmissione in diretta, ?diretta, trasmettere in diretta
  lt: live, tiesioginė transliacija, tiesioginė transliacija internetu, gyva transliacija
  lv: live, tiešraide, tiešraižu
  mt: live stream, xandir dirett, xandir dirett onlajn
  nl: livestream, live-uitzending
  pl: live, transmisja na żywo
  pt: livestream, transmissão em direto, ?direto, transmissão ao vivo
  ro: ?live, transmisiune live, transmisie live, transmisiune în direct
  sk: live stream, živé vysielanie, priamy prenos, naživo
  sl: livestream, prenos v živo, v živo
  sv: livesändning, livestream, direktsändning
  see: video streaming, webcam
  broader: video streaming

instant messaging:
  bg: чат, незабавни съобщения, месинджър
  cs: chat, rychlé zprávy, messenger, četování
  da: chat, lynbeskeder, beskedtjeneste
  de: Messenger, Chat, Sofortnachrichten, Instant Messaging
  el: άμεσα μηνύματα, συνομιλία, chat
  en: instant messaging, chat, messaging app, ?messaging, messenger
  es: mensajería instantánea, chat, chat de empresa
  et: kiirsuhtlus, sõnumirakendus, vestlusrakendus, chat, jututuba
  fi: pikaviestin, pikaviestintä, chat, viestisovellus, chattailu
  fr: messagerie instantanée, tchat, chat d'entreprise, messagerie, chat en ligne
  ga: teachtaireacht mheandrach, comhrá ar líne
  hr: razmjena trenutačnih poruka, chat, dopisivanje
  hu: azonnali üzenetküldés, csevegés, chat, üzenetküldő
  it: messaggistica istantanea, chat, messaggistica, chat aziendale
  lt: tikralaikiai pranešimai, pokalbių programa, pokalbiai internetu, čatas, ?žinutės
  lv: tūlītējā ziņojumapmaiņa, tērzēšana, čats, ziņapmaiņa, tērzēt
  mt: messaġġi istantanji, chat
  nl: instant messaging, chatten, berichtendienst, berichten sturen, chatapp
  pl: komunikator internetowy, czat, komunikator
  pt: mensagens instantâneas, chat, ?mensagens, chat empresarial, bate-papo
  ro: mesagerie instantanee, chat, mesagerie, chat firmă
  sk: okamžité správy, čet, chat, četovanie
  sl: neposredno sporočanje, klepet, klepetalnik, chat
  sv: snabbmeddelanden, chatt, meddelandeapp, chat, meddelandetjänst
  see: video conferencing, secure messaging, text message, WhatsApp, online forum, unified communications
  see bg: Viber, Вайбър, Messenger
  see da: Signal, Messenger, beskeder
  see de: Nachrichten senden
  see el: μηνύματα, Viber
  see et: Messenger
  see fi: Signal
  see fr: Tchap
  see ga: teachtaireachtaí, comhrá
  see hr: Messenger, Viber
  see hu: Viber, Messenger
  see lt: Messenger
  see mt: Messenger
  see pl: Messenger, Signal
  see sk: Messenger
  see sl: Messenger, Viber
  see sv: Signal

WhatsApp:
  bg: WhatsApp
  cs: WhatsApp
  da: WhatsApp
  de: WhatsApp
  el: WhatsApp
  en: WhatsApp
  es: WhatsApp
  et: WhatsApp
  fi: WhatsApp
  fr: WhatsApp
  ga: WhatsApp
  hr: WhatsApp
  hu: WhatsApp
  it: WhatsApp
  lt: WhatsApp
  lv: WhatsApp
  mt: WhatsApp
  nl: WhatsApp
  pl: WhatsApp
  pt: WhatsApp
  ro: WhatsApp
  sk: WhatsApp
  sl: WhatsApp
  sv: WhatsApp
  see: instant messaging
  broader: instant messaging

online forum:
  bg: онлайн форум, дискусионен форум, форум
  cs: internetové fórum, diskusní fórum, fórum
  da: online forum, debatforum, forum, fora, diskussionsforum
  de: Online-Forum, Diskussionsforum, Forum, Foren
  el: διαδικτυακό φόρουμ, φόρουμ συζητήσεων, φόρουμ, forum
  en: online forum, discussion forum, message board, ?forum, community forum
  es: foro en línea, foro de discusión, foro, foro online
  et: internetifoorum, foorum
  fi: keskustelupalsta, keskustelufoorumi, verkkofoorumi, foorumi, keskustelupalstat
  fr: forum en ligne, forum de discussion, forums
  ga: fóram ar líne, fóram plé
  hr: internetski forum, forum za raspravu, forum
  hu: internetes fórum, vitafórum, fórum, fórumok, vitafórumok
  it: forum online, forum di discussione, forum
  lt: interneto forumas, diskusijų forumas, forumas
  lv: interneta forums, diskusiju forums, forums internetā
  mt: forum onlajn, forum ta' diskussjoni
  nl: online forum, discussieforum, forum, fora
  pl: forum internetowe, forum dyskusyjne, forum, fora, grupa dyskusyjna
  pt: fórum online, fórum de discussão, fórum, fóruns
  ro: forum online, forum de discuții, forumuri, ?forum
  sk: internetové fórum, diskusné fórum, fórum
  sl: spletni forum, razpravni forum, forum
  sv: nätforum, diskussionsforum, forum
  see: social media, instant messaging, online community
  see bg: дискусия
  see cs: diskuse
  see de: Community
  see hr: rasprava
  see it: community
  see pt: comunidade online
  see ro: comunitate online
  see sk: diskusia, diskusií
  see sl: debata
  see sv: community

email:
  bg: електронна поща, имейл, мейл, email, e-mail
  cs: e-mail, elektronická pošta, mail, email, mejl, emailový
  da: e-mail, elektronisk post, mail, email, e-post
  de: E-Mail, Mail, elektronische Post, Email
  el: ηλεκτρονικό ταχυδρομείο, email, ηλεκτρονική αλληλογραφία, e-mail, μέιλ
  en: email, e-mail, electronic mail, ?mail
  es: correo electrónico, email, ?correo, e-mail
  et: e-post, e-kiri, meil, e-mail, e-posti, e-kirjad
  fi: sähköposti, sähköpostiviesti, meili, sähköpostit, email, s-posti, sposti
  fr: courrier électronique, e-mail, courriel, messagerie électronique, mail, email
  ga: ríomhphost, r-phost, ríomhphoist, email, r-phoist
  hr: e-pošta, elektronička pošta, e-mail, email, mail, mejl
  hu: e-mail, elektronikus levél, villámposta, mail, levelezés, email
  it: posta elettronica, email, e-mail
  lt: elektroninis paštas, el. paštas, e. laiškas, elektroninis laiškas, el. laiškas, email
  lv: e-pasts, elektroniskais pasts, epasts, e-pasta vēstule, meils
  mt: email, posta elettronika, e-mail, imejl, emails
  nl: e-mail, elektronische post, mail, email
  pl: poczta elektroniczna, e-mail, mejl, email, maile, poczta e-mail
  pt: correio eletrónico, e-mail, email, emails, correio electrónico
  ro: e-mail, poștă electronică, email, mail, mailuri, e-mailuri
  sk: e-mail, elektronická pošta, mail, email, mejl, emailový
  sl: e-pošta, elektronska pošta, mail, email, e-mail, mejl
  sv: e-post, mejl, elektronisk post, mail, epost, e-mail
  see: email hosting, newsletter, email security, email address
  see en: inbox
  see pt: caixa de entrada

email hosting:
  bg: хостинг на електронна поща, фирмена поща, поща за фирма
  cs: e-mailhosting, firemní e-mail
  da: e-mailhosting
  de: E-Mail-Hosting, Mailprovider, E-Mail-Anbieter
  el: φιλοξενία email, εταιρικό email
  en: email hosting, business email, professional email, email provider, mailbox hosting
  es: alojamiento de correo, correo corporativo, correo de empresa, correo profesional
  et: e-posti majutus, firma e-post
  fi: sähköpostipalvelu
  fr: hébergement de messagerie, mail pro, adresse mail pro, messagerie professionnelle, hébergement mail
  ga: óstáil ríomhphoist
  hr: hosting e-pošte, poslovni mail, mail hosting
  hu: levelezési szolgáltatás, levelezőrendszer
  it: hosting email, email aziendale, mail aziendale
  lt: el. pašto priegloba, įmonės el. paštas
  lv: e-pasta mitināšana, uzņēmuma e-pasts
  mt: hosting tal-email
  nl: e-mailhosting, e-mailprovider
  pl: poczta firmowa, hosting poczty, poczta dla firmy
  pt: alojamento de e-mail, email profissional, email empresarial
  ro: găzduire e-mail, email firmă, mail firmă, adresă de mail firmă
  sk: mailhosting, firemný e-mail
  sl: gostovanje e-pošte, e-pošta za podjetje, službeni mail
  sv: e-posttjänst
  see: email, web hosting, collaboration software, mail server, email account, email forwarding
  broader: hosting
  see bg: Outlook
  see cs: Outlook
  see da: Exchange
  see de: Exchange
  see fi: Exchange
  see hr: Outlook
  see hu: Exchange
  see nl: Exchange
  see pl: Outlook
  see sk: Outlook
  see sl: Outlook
  see sv: Exchange

mail server:
  bg: мейл сървър
  cs: poštovní server
  da: mailserver
  de: Mailserver
  el: διακομιστής αλληλογραφίας, email server
  en: mail server
  es: servidor de correo
  et: meiliserver, postiserver
  fi: sähköpostipalvelin, sähköpostipalvelimen
  fr: serveur de messagerie
  ga: freastalaí ríomhphoist
  hr: poslužitelj e-pošte
  hu: levelezőszerver
  it: server di posta
  lt: pašto serveris
  lv: e-pasta serveris
  mt: server tal-email
  nl: mailserver
  pl: serwer poczty
  pt: servidor de correio
  ro: server de e-mail
  sk: poštový server
  sl: poštni strežnik
  sv: e-postserver, mailserver, mejlserver
  see: email hosting, email, email account

email account:
  bg: пощенска кутия
  cs: e-mailová schránka, mailbox, mailová schránka
  da: mailboks, e-mailkonto, mailkonto
  de: Postfach, E-Mail-Postfach
  el: γραμματοκιβώτιο
  en: email account
  es: buzón de correo
  et: e-postkast, ?postkast
  fi: sähköpostilaatikko, sähköpostitili
  fr: boîte mail
  ga: bosca ríomhphoist
  hr: sandučić e-pošte, mailbox
  hu: levelezőfiók, postafiók, e-mail-fiók
  it: casella di posta, casella email
  lt: el. pašto dėžutė, pašto dėžutė, pašto dėžučių
  lv: e-pasta kastīte
  mt: kaxxa tal-email
  nl: mailbox, postvak
  pl: skrzynka pocztowa, skrzynka mailowa
  pt: caixa de correio eletrónico, caixa de correio
  ro: căsuță de e-mail, căsuță poștală
  sk: e-mailová schránka, mailbox, mailová schránka
  sl: e-poštni predal, poštni predal
  sv: e-postlåda, e-postkonto
  see: email hosting, email, mail server

newsletter:
  bg: информационен бюлетин, имейл бюлетин, бюлетин по имейл, нюзлетър, newsletter, бюлетин
  cs: newsletter, zpravodaj e-mailem
  da: nyhedsbrev, nyhedsbreve
  de: Newsletter, Rundbrief, Rundmail
  el: ενημερωτικό δελτίο, newsletter, ενημερωτικά δελτία
  en: newsletter, subscribe newsletter
  es: boletín informativo, boletín electrónico, ?boletín, newsletter, boletín de noticias, suscribirse al boletín
  et: uudiskiri, infokiri, uudiskirjad, infokirja
  fi: uutiskirje
  fr: lettre d'information, newsletter, infolettre, newsletters, abonnement newsletter
  ga: nuachtlitir, nuachtlitreacha
  hr: newsletter, bilten e-poštom, bilten
  hu: hírlevél, hírlevelek
  it: newsletter, bollettino informativo, bollettino, iscrizione newsletter
  lt: naujienlaiškis
  lv: jaunumu vēstule, biļetens e-pastā
  mt: newsletter, bullettin bl-email, newsletters
  nl: nieuwsbrief, nieuwsbrieven
  pl: newsletter, biuletyn e-mail, biuletyn
  pt: boletim informativo, newsletter, newsletters, subscrever newsletter, ?boletim
  ro: buletin informativ, newsletter, abonare newsletter, newslettere
  sk: newsletter, informačný bulletin
  sl: e-novice, glasilo po e-pošti, newsletter, e-novičnik
  sv: nyhetsbrev
  see: email, marketing software, mailing list, email marketing
  see cs: mailing, rozesílka
  see da: Mailchimp
  see de: Mailchimp
  see fi: Mailchimp
  see hr: mailing
  see hu: hírlevélküldő, Mailchimp
  see nl: mailing, Mailchimp
  see pl: mailing
  see sk: mailing
  see sl: mailing
  see sv: Mailchimp, utskick

mailing list:
  bg: пощенски списък
  cs: e-mailová konference
  da: mailingliste
  de: Mailingliste
  el: λίστα αλληλογραφίας
  en: mailing list
  es: lista de correo
  et: postiloend, meililist, meililisti
  fi: postituslista, sähköpostilista
  fr: liste de diffusion
  ga: liosta postála
  hr: mailing lista
  hu: levelezőlista
  it: mailing list
  lt: adresatų sąrašas
  lv: adresātu saraksts
  mt: mailing list
  nl: mailinglijst
  pl: lista mailingowa
  pt: lista de correio
  ro: listă de e-mail
  sk: e-mailová konferencia
  sl: poštni seznam
  sv: e-postlista
  see: newsletter, email marketing

email marketing:
  bg: имейл маркетинг
  cs: e-mailový marketing, hromadné e-maily
  da: e-mailmarkedsføring
  de: E-Mail-Marketing
  el: email marketing
  en: email marketing, bulk email
  es: email marketing
  et: e-posti turundus
  fi: sähköpostimarkkinointi, sähköpostimarkkinoinnin
  fr: emailing
  ga: margaíocht ríomhphoist
  hr: email marketing
  hu: email marketing
  it: email marketing
  lt: el. pašto rinkodara
  lv: e-pasta mārketings
  mt: email marketing
  nl: e-mailmarketing
  pl: email marketing
  pt: email marketing
  ro: email marketing
  sk: email marketing, hromadné e-maily
  sl: email marketing
  sv: e-postmarknadsföring, e-postutskick, mailutskick
  see: newsletter, online marketing, marketing software, search engine optimisation, mailing list
  broader: online marketing

domain name:
  bg: домейн, име на домейн
  cs: doména, doménové jméno
  da: domænenavn, domæne, domæner
  de: Domain, Domainname
  el: όνομα τομέα, domain name, domain, ονόματα χώρου
  en: domain name, internet domain, ?domain, web domain
  es: nombre de dominio, ?dominio
  et: domeeninimi, domeen
  fi: verkkotunnus, domain, domainit, verkkotunnukset
  fr: nom de domaine, ?domaine, domaine internet
  ga: ainm fearainn, fearann, ainmneacha fearainn
  hr: naziv domene, domena
  hu: domain, domainnév
  it: nome a dominio, ?dominio, dominio internet
  lt: domenas, domeno vardas
  lv: domēns, domēna vārds
  mt: isem ta' dominju, domain name, dominju, domain
  nl: domeinnaam, ?domein
  pl: domena internetowa, nazwa domeny, domena, adres domeny
  pt: nome de domínio, ?domínio
  ro: nume de domeniu, ?domeniu, domeniu web, domeniu internet, ?domenii
  sk: doména, doménové meno
  sl: domena, ime domene
  sv: domännamn, domän, domännamnet
  see: DNS, web hosting, website, domain registration, web address
  see bg: bg домейн
  see fi: fi-tunnus
  see fr: registrar
  see ga: .ie
  see hr: hr domena
  see mt: .mt

domain registration:
  bg: регистрация на домейн, купуване на домейн
  cs: registrace domény, koupit doménu
  da: domæneregistrering, købe domæne, registrere domæne
  de: Domain-Registrierung, Domain kaufen, Domain registrieren
  el: καταχώριση ονόματος χώρου, κατοχύρωση domain
  en: domain registration, buy domain, register domain
  es: registro de dominios, comprar dominio
  et: domeeni registreerimine
  fi: verkkotunnuksen rekisteröinti, osta domain
  fr: enregistrement de domaine, acheter un domaine
  ga: clárú fearainn
  hr: registracija domene, kupnja domene
  hu: domain regisztráció, domain vásárlás, domaint venni
  it: registrazione dominio, comprare dominio
  lt: domeno registracija
  lv: domēna reģistrācija
  mt: reġistrazzjoni ta' dominju
  nl: domeinregistratie, domein registreren, domein kopen
  pl: rejestracja domeny
  pt: registo de domínios, comprar domínio
  ro: înregistrare domeniu, cumpăr domeniu
  sk: registrácia domény, kúpiť doménu
  sl: registracija domene, nakup domene
  sv: domänregistrering, köpa domän, registrera domän
  see: domain name

DNS:
  bg: DNS, система за имена на домейни
  cs: DNS, systém doménových jmen
  da: DNS, domænenavnesystem
  de: DNS, Namensauflösung
  el: DNS, σύστημα ονομάτων τομέα
  en: DNS, domain name system
  es: DNS, sistema de nombres de dominio
  et: DNS, domeeninimede süsteem
  fi: DNS, nimipalvelu
  fr: DNS, système de noms de domaine
  ga: DNS, córas ainmneacha fearainn
  hr: DNS, sustav naziva domena
  hu: tartománynévrendszer, ?DNS
  it: DNS, sistema dei nomi di dominio
  lt: DNS, domenų vardų sistema
  lv: domēnu nosaukumu sistēma, ?DNS
  mt: DNS, sistema tal-ismijiet tad-dominji
  nl: DNS, domeinnaamsysteem
  pl: DNS, system nazw domen
  pt: DNS, sistema de nomes de domínio
  ro: DNS, sistemul numelor de domeniu
  sk: DNS, systém doménových mien
  sl: DNS, sistem domenskih imen
  sv: DNS, domännamnssystem
  see: domain name, IP address, name server, top-level domain
  see en: DNS resolver
  see fr: résolveur DNS
  see it: record DNS
  see ro: zonă DNS

name server:
  bg: DNS сървър
  cs: jmenný server
  da: navneserver
  de: Nameserver
  el: διακομιστής DNS
  en: name server, DNS server, nameserver
  es: servidor de nombres, servidor DNS
  et: nimeserver
  fi: nimipalvelin, nimipalvelimen
  fr: serveur de noms, serveur DNS
  ga: freastalaí ainmneacha
  hr: imenski poslužitelj
  hu: névszerver
  it: server dei nomi, server DNS
  lt: vardų serveris
  lv: vārdu serveris
  mt: server DNS
  nl: nameserver
  pl: serwer nazw
  pt: servidor de nomes, servidor DNS
  ro: server de nume, servere DNS
  sk: menný server
  sl: imenski strežnik
  sv: namnserver
  see: DNS
  broader: DNS

IP address:
  bg: IP адрес, IP
  cs: IP adresa, IP
  da: IP-adresse
  de: IP-Adresse, IP
  el: διεύθυνση IP
  en: IP address, ?IP
  es: dirección IP, IP
  et: IP-aadress
  fi: IP-osoite, IP
  fr: adresse IP
  ga: seoladh IP
  hr: IP adresa, IP
  hu: IP-cím, IP-címek
  it: indirizzo IP
  lt: IP adresas
  lv: IP adrese
  mt: indirizz IP
  nl: IP-adres, IP-adressen
  pl: adres IP, IP
  pt: endereço IP, IP
  ro: adresă IP, IP, adrese IP
  sk: IP adresa, IP
  sl: naslov IP, IP naslov, IP
  sv: IP-adress, IP-nummer
  see: DNS, computer network, IPv6, IPv4, network protocol
  see en: floating IP
  see it: IP pubblico

IPv6:
  bg: IPv6
  cs: IPv6
  da: IPv6
  de: IPv6
  el: IPv6
  en: IPv6
  es: IPv6
  et: IPv6
  fi: IPv6
  fr: IPv6
  ga: IPv6
  hr: IPv6
  hu: IPv6
  it: IPv6
  lt: IPv6
  lv: IPv6
  mt: IPv6
  nl: IPv6
  pl: IPv6
  pt: IPv6
  ro: IPv6
  sk: IPv6
  sl: IPv6
  sv: IPv6
  see: IP address, IPv4
  broader: IP address

IPv4:
  bg: IPv4
  cs: IPv4
  da: IPv4
  de: IPv4
  el: IPv4
  en: IPv4
  es: IPv4
  et: IPv4
  fi: IPv4
  fr: IPv4
  ga: IPv4
  hr: IPv4
  hu: IPv4
  it: IPv4
  lt: IPv4
  lv: IPv4
  mt: IPv4
  nl: IPv4
  pl: IPv4
  pt: IPv4
  ro: IPv4
  sk: IPv4
  sl: IPv4
  sv: IPv4
  see: IP address, IPv6
  broader: IP address

wireless internet:
  bg: безжичен интернет, безжична мрежа, Wi-Fi, wifi, WLAN, уайфай
  cs: bezdrátový internet, bezdrátová síť, Wi-Fi, wifi, WLAN
  da: trådløst internet, trådløst netværk, Wi-Fi, wifi, wifi-netværk, WLAN
  de: WLAN, WiFi, drahtloses Netzwerk, Funknetz, W-LAN, Wi-Fi, WLAN-Netz
  el: ασύρματο δίκτυο, ασύρματο διαδίκτυο, Wi-Fi, wifi, ασύρματο ίντερνετ, WLAN
  en: wireless internet, Wi-Fi, wireless network, WLAN, ?wireless, WiFi
  es: red inalámbrica, wifi, internet inalámbrico, Wi-Fi, ?inalámbrico, WLAN, red wifi
  et: traadita võrk, traadita internet, WiFi, traadita ühendus, raadiovõrk, WLAN, raadiovõrgu
  fi: langaton verkko, langaton lähiverkko, WLAN, wifi, wi-fi, langaton netti, langattomat verkot
  fr: réseau sans fil, wifi, internet sans fil, WLAN, wi fi
  ga: líonra gan sreang, idirlíon gan sreang, Wi-Fi, wifi, ?gan sreang
  hr: bežična mreža, bežični internet, Wi-Fi, wifi, WLAN
  hu: vezeték nélküli hálózat, vezeték nélküli internet, wifi, wi-fi, WLAN, wifi hálózat
  it: rete wireless, rete senza fili, wifi, Wi-Fi, rete wifi, ?wireless, WLAN
  lt: belaidis tinklas, belaidis internetas, Wi-Fi, wifi, bevielis internetas, WLAN
  lv: bezvadu tīkls, bezvadu internets, Wi-Fi, wifi, ?bezvadu, WLAN
  mt: network bla fili, Wi-Fi, wifi, ?wireless, WLAN
  nl: draadloos netwerk, draadloos internet, wifi, wifi-netwerk, wifi-verbinding, WLAN
  pl: sieć bezprzewodowa, internet bezprzewodowy, Wi-Fi, wifi, WLAN, internet bez kabla
  pt: rede sem fios, internet sem fios, wi-fi, wifi, WLAN, ?wireless
  ro: rețea fără fir, internet fără fir, Wi-Fi, wifi, ?wireless, WLAN, rețea wifi
  sk: bezdrôtová sieť, bezdrôtový internet, Wi-Fi, wifi, WLAN
  sl: brezžično omrežje, brezžični internet, Wi-Fi, wifi, WLAN
  sv: trådlöst nätverk, trådlöst internet, wifi, wi-fi, trådlöst nät, WLAN
  see: public wifi, internet access, router
  see bg: безжичен
  see hr: bežični
  see sl: brezžični

public wifi:
  bg: безплатен Wi-Fi, обществен Wi-Fi, точка за достъп до интернет, безплатен интернет, hotspot, безплатно wifi
  cs: veřejná wifi, wifi zdarma, hotspot, free wifi, internet zdarma
  da: offentligt wifi, gratis wifi, hotspot, gratis internet, åbent wifi
  de: öffentliches WLAN, freies WLAN, Hotspot, gratis WLAN, kostenloses WLAN, kostenlos surfen
  el: δημόσιο Wi-Fi, δωρεάν Wi-Fi, hotspot, δωρεάν ίντερνετ
  en: public wifi, free wifi, wifi hotspot, free wi-fi, public wi-fi, hotspot
  es: wifi público, wifi gratis, punto wifi, wi-fi gratis, wifi libre, wifi abierto, internet gratis
  et: avalik wifi, tasuta wifi, wifi leviala
  fi: julkinen langaton verkko, ilmainen wifi, avoin wifi, ilmainen netti, hotspot, avoin WLAN
  fr: wifi public, wifi gratuit, borne wifi, point d'accès wifi, wi-fi gratuit, hotspot, wifi ouvert
  ga: Wi-Fi poiblí, Wi-Fi saor in aisce, ball te Wi-Fi
  hr: javni Wi-Fi, besplatni Wi-Fi, pristupna točka za internet, hotspot, besplatan internet, javni wifi
  hu: nyilvános wifi, ingyenes wifi, hotspot, ingyen wifi, ingyen internet, hotspotok
  it: wifi pubblico, wifi gratuito, hotspot, wi-fi gratuito, wifi libero, wifi free, internet gratis
  lt: viešasis Wi-Fi, nemokamas Wi-Fi, belaidžio interneto prieiga, nemokamas wifi, nemokamas internetas
  lv: publiskais Wi-Fi, bezmaksas Wi-Fi, bezvadu piekļuves punkts, bezmaksas internets
  mt: Wi-Fi pubbliku, Wi-Fi b'xejn, hotspot, free wifi, wifi b'xejn
  nl: openbare wifi, gratis wifi, wifi-hotspot, gratis internet, hotspot
  pl: publiczne Wi-Fi, darmowe Wi-Fi, hotspot, darmowy internet, publiczne wifi
  pt: Wi-Fi público, Wi-Fi gratuito, hotspot, wifi grátis, wifi gratuito, internet grátis, wifi público
  ro: Wi-Fi public, Wi-Fi gratuit, hotspot, wifi gratuit, wifi free, internet gratuit, wifi public
  sk: verejná wifi, bezplatná wifi, hotspot, free wifi, internet zadarmo
  sl: javni Wi-Fi, brezplačni Wi-Fi, dostopna točka Wi-Fi, brezplačen internet, hotspot, javni wifi
  sv: offentligt wifi, gratis wifi, trådlös surfzon, gratis internet, öppet wifi, wifi-surfzon, hotspot
  see: wireless internet, internet access, public space, WiFi4EU, community network
  broader: wireless internet
  see de: Freifunk

WiFi4EU:
  bg: WiFi4EU
  cs: WiFi4EU
  da: WiFi4EU
  de: WiFi4EU
  el: WiFi4EU
  en: WiFi4EU
  es: WiFi4EU
  et: WiFi4EU
  fi: WiFi4EU
  fr: WiFi4EU
  ga: WiFi4EU
  hr: WiFi4EU
  hu: WiFi4EU
  it: WiFi4EU
  lt: WiFi4EU
  lv: WiFi4EU
  mt: WiFi4EU
  nl: WiFi4EU
  pl: WiFi4EU
  pt: WiFi4EU
  ro: WiFi4EU
  sk: WiFi4EU
  sl: WiFi4EU
  sv: WiFi4EU
  see: public wifi
  broader: public wifi

router:
  bg: рутер, маршрутизатор, router
  cs: router, směrovač
  da: router, wifi-router
  de: Router, WLAN-Router
  el: δρομολογητής, router, ρούτερ
  en: router, wifi router
  es: rúter, router, routers, encaminador
  et: ruuter, marsruuter
  fi: reititin, reitittimet, wifi-reititin, wifi-reitittimen
  fr: routeur, box internet, box wifi
  ga: ródaire, router, ródairí
  hr: usmjerivač, router, ruter
  hu: router, útválasztó, wifi router
  it: router, modem router
  lt: maršrutizatorius, maršruto parinktuvas, routeris
  lv: maršrutētājs, rūteris
  mt: router, routers
  nl: router, wifi-router
  pl: router, ruter
  pt: router, encaminhador, routers, roteador
  ro: router, routere, router wifi
  sk: router, smerovač
  sl: usmerjevalnik, router, ruter
  sv: router, routrar, wifi-router, trådlös router
  see: network equipment, wireless internet, modem, wireless access point, network gateway
  broader: network equipment
  see de: Fritzbox
  see es: repetidor wifi
  see fr: livebox

modem:
  bg: модем
  cs: modem, modemy
  da: modem
  de: Modem
  el: modem, μόντεμ
  en: modem
  es: módem
  et: modem
  fi: modeemi
  fr: modem
  ga: móideim
  hr: modem, modemi
  hu: modem, modemek
  it: modem, modem wifi
  lt: modemas
  lv: modems
  mt: modem
  nl: modem
  pl: modem, modemy
  pt: modem, modems
  ro: modem, modemuri
  sk: modem
  sl: modem, modemi
  sv: modem
  see: router, wireless access point
  broader: network equipment

wireless access point:
  bg: access point
  cs: access point
  da: access point
  de: Access Point, Zugangspunkt
  el: σημείο ασύρματης πρόσβασης
  en: access point, wireless access point
  es: punto de acceso
  et: pääsupunkt
  fi: WLAN-tukiasema
  fr: point d'accès sans fil
  ga: pointe rochtana gan sreang
  hr: access point
  hu: access point
  it: access point, punto di accesso
  lt: belaidės prieigos taškas
  lv: piekļuves punkts
  mt: access point
  nl: access point, toegangspunt
  pl: access point, punkt dostępowy
  pt: ponto de acesso
  ro: punct de acces
  sk: access point
  sl: dostopna točka
  sv: accesspunkt
  see: router, wireless internet, modem
  broader: network equipment

network equipment:
  bg: мрежово оборудване, мрежови устройства
  cs: síťová zařízení
  da: netværksudstyr, netværkskomponenter
  de: Netzwerktechnik, Netzwerkgeräte
  el: δικτυακός εξοπλισμός
  en: network equipment, networking hardware
  es: equipos de red, electrónica de red
  et: võrguseadmed, võrguseade
  fi: verkkolaitteet, tietoliikennelaitteet
  fr: équipement réseau
  ga: trealamh líonra
  hr: mrežna oprema
  hu: hálózati eszközök
  it: apparati di rete, apparecchiature di rete
  lt: tinklo įranga
  lv: tīkla iekārtas
  mt: tagħmir tan-network
  nl: netwerkapparatuur
  pl: sprzęt sieciowy, urządzenia sieciowe
  pt: equipamento de rede
  ro: echipamente de rețea
  sk: sieťové zariadenia
  sl: omrežna oprema
  sv: nätverksutrustning, nätverksprodukter
  see: computer network, router, computer hardware, network switch, network cable
  see en: Cisco
  see es: Cisco
  see fr: Cisco
  see it: Cisco
  see pt: Cisco
  see ro: Cisco

network switch:
  bg: мрежов комутатор, суич
  cs: switch, síťový přepínač
  da: netværksswitch, switch
  de: Netzwerk-Switch, Switches
  el: switch, μεταγωγέας δικτύου
  en: network switch, ?switches
  es: switch, conmutador de red
  et: switch, kommutaator, võrgulüliti
  fi: switch, verkkokytkin, kytkin, kytkimet, verkkokytkimen
  fr: switch, commutateur réseau
  ga: lasc líonra
  hr: switch, mrežni preklopnik
  hu: switch, hálózati kapcsoló
  it: switch di rete, ?switch
  lt: switch, tinklo komutatorius, komutatorius
  lv: switch, tīkla komutators, komutators
  mt: switch tan-network
  nl: netwerkswitch, switch, switches
  pl: switch, przełącznik sieciowy, przełącznik
  pt: switch, comutador de rede
  ro: switch, switch-uri, comutator de rețea
  sk: switch, sieťový prepínač
  sl: switch, omrežno stikalo, stikalo za omrežje
  sv: nätverksswitch, switch
  see: network equipment
  broader: network equipment

computer network:
  bg: компютърна мрежа, ?мрежа
  cs: počítačová síť, ?síť
  da: computernetværk, ?netværk
  de: Computernetzwerk, Rechnernetz, ?Netzwerk
  el: δίκτυο υπολογιστών, ?δίκτυο, δικτύωση
  en: computer network, data network, ?network
  es: red informática, red de datos, red de ordenadores
  et: arvutivõrk, andmesidevõrk, ?võrk, ?võrgud
  fi: tietoverkko, tietoliikenneverkko
  fr: réseau informatique, réseau de données, réseau d'ordinateurs, ?réseau
  ga: líonra ríomhaireachta, ?líonra, ?líonraí
  hr: računalna mreža, ?mreža
  hu: számítógépes hálózat
  it: rete informatica, rete di dati, rete di computer
  lt: kompiuterių tinklas, ?tinklas
  lv: datortīkls, ?tīkls
  mt: network tal-kompjuter, ?network, ?netwerk, ?netwerks
  nl: computernetwerk, datanetwerk, ?netwerk
  pl: sieć komputerowa
  pt: rede informática, rede de dados, rede de computadores, ?rede
  ro: rețea de calculatoare, ?rețea, rețea de date
  sk: počítačová sieť, ?sieť
  sl: računalniško omrežje, ?omrežje
  sv: datornätverk, datanät, ?nätverk
  see: wide area network, network equipment, network management, local area network
  see bg: домашна мрежа
  see cs: firemní síť, domácí síť
  see hr: kućna mreža
  see pl: sieć w firmie
  see sk: firemná sieť, domáca sieť
  see sl: domače omrežje

local area network:
  bg: LAN, локална мрежа
  cs: LAN, místní síť
  da: lokalnet, lokalnetværk
  de: LAN, lokales Netzwerk
  el: LAN, τοπικό δίκτυο
  en: LAN, local area network, local network
  es: LAN, red local
  et: LAN, kohtvõrk, kohtvõrgud
  fi: LAN, lähiverkko
  fr: LAN, réseau local
  ga: LAN, líonra logánta
  hr: LAN, lokalna mreža
  hu: LAN, helyi hálózat
  it: LAN, rete locale
  lt: LAN, vietinis tinklas
  lv: LAN, lokālais tīkls
  mt: LAN, network lokali
  nl: LAN, lokaal netwerk
  pl: LAN, sieć lokalna, sieć LAN
  pt: LAN, rede local
  ro: LAN, rețea locală
  sk: lokálna sieť
  sl: lokalno omrežje
  sv: lokalt nätverk, lokala nätverk
  see: computer network
  broader: computer network

wide area network:
  bg: глобална мрежа
  cs: rozlehlá síť, WAN
  da: WAN
  de: Weitverkehrsnetz, Standortvernetzung, WAN
  el: δίκτυο ευρείας περιοχής, WAN
  en: wide area network, WAN
  es: red de área extensa, WAN
  et: laivõrk, WAN, laivõrgu
  fi: laajaverkko, WAN
  fr: réseau étendu, WAN
  ga: líonra achair fhairsing, WAN
  hr: mreža širokog područja, WAN
  hu: nagy kiterjedésű hálózat, WAN
  it: rete geografica, WAN
  lt: teritorinis tinklas, WAN
  lv: teritoriālais tīkls, WAN
  mt: network ta' żona wiesgħa, WAN
  nl: WAN
  pl: sieć rozległa, WAN
  pt: rede de área alargada, WAN
  ro: rețea extinsă, WAN
  sk: rozsiahla sieť, WAN
  sl: prostrano omrežje, WAN
  sv: fjärrnät, WAN
  see: leased line, virtual private network, computer network, SD-WAN, corporate network, government network
  broader: computer network

SD-WAN:
  bg: SD-WAN
  cs: SD-WAN
  da: SD-WAN
  de: SD-WAN
  el: SD-WAN
  en: SD-WAN
  es: SD-WAN
  et: SD-WAN
  fi: SD-WAN
  fr: SD-WAN
  ga: SD-WAN
  hr: SD-WAN
  hu: SD-WAN
  it: SD-WAN
  lt: SD-WAN
  lv: SD-WAN
  mt: SD-WAN
  nl: SD-WAN
  pl: SD-WAN
  pt: SD-WAN
  ro: SD-WAN
  sk: SD-WAN
  sl: SD-WAN
  sv: SD-WAN
  see: wide area network, corporate network, virtual private network
  broader: wide area network

corporate network:
  bg: корпоративна мрежа
  cs: podniková síť
  da: virksomhedsnetværk
  de: Firmennetzwerk
  el: εταιρικό δίκτυο
  en: corporate network
  es: red corporativa
  et: ettevõtte võrk
  fi: yritysverkko
  fr: réseau d'entreprise
  ga: líonra corparáideach
  hr: korporativna mreža
  hu: vállalati hálózat
  it: rete aziendale
  lt: įmonės tinklas
  lv: uzņēmuma tīkls
  mt: network korporattiv
  nl: bedrijfsnetwerk
  pl: sieć firmowa
  pt: rede empresarial
  ro: rețea corporativă
  sk: podniková sieť
  sl: omrežje podjetja
  sv: företagsnätverk
  see: wide area network, computer network, SD-WAN
  broader: computer network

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
  see: network security, remote work, secure connection, remote access, SD-WAN, zero trust

leased line:
  bg: наета линия, директна свързаност
  cs: pronajatý okruh, vyhrazená linka, vyhrazených linek
  da: lejet linje, dedikeret forbindelse
  de: Standleitung, Mietleitung, Festverbindung
  el: μισθωμένη γραμμή, αποκλειστική σύνδεση
  en: leased line, dedicated connection
  es: línea dedicada, línea alquilada, conexión dedicada
  et: püsiühendus, rendiliin, püsiühendused
  fi: kiinteä yhteys, vuokrayhteys, vuokrayhteyden
  fr: ligne louée, liaison dédiée
  ga: líne ar léas, nasc tiomnaithe
  hr: iznajmljeni vod, zakupljena linija
  hu: bérelt vonal, dedikált kapcsolat
  it: linea dedicata, linea affittata
  lt: skirtoji linija, nuomojama linija
  lv: nomātā līnija, īrētā līnija
  mt: linja mikrija, konnessjoni ddedikata
  nl: huurlijn, vaste verbinding
  pl: łącze dzierżawione, łącze dedykowane
  pt: linha alugada, linha dedicada, circuito alugado
  ro: linie închiriată, conexiune dedicată
  sk: prenajatý okruh, dedikovaná linka
  sl: najeti vod, zakupljena linija
  sv: hyrd förbindelse, dedikerad förbindelse
  see: wide area network, network interconnection, dark fibre
  see en: direct connect

dark fibre:
  bg: тъмно влакно
  cs: nenasvícené vlákno
  da: sort fiber
  de: unbeschaltete Glasfaser
  el: dark fiber
  en: dark fibre
  es: fibra oscura
  et: dark fiber
  fi: musta kuitu
  fr: fibre noire
  ga: dark fiber
  hr: dark fiber
  hu: sötétszál
  it: fibra spenta
  lt: dark fiber
  lv: dark fiber
  mt: dark fiber
  nl: dark fiber
  pl: ciemne włókno
  pt: fibra escura
  ro: dark fiber
  sk: dark fiber
  sl: dark fiber
  sv: svartfiber
  see: leased line, fibre optic
  broader: fibre optic

network interconnection:
  bg: пиъринг
  cs: peering
  da: peering, samtrafik
  de: Peering, Zusammenschaltung
  el: διασύνδεση δικτύων, peering
  en: network interconnection, peering
  es: interconexión de redes, peering
  et: võrkude sidumine, peering, võrkude sidumise
  fi: yhteenliittäminen, peering, yhteenliittämisen
  fr: interconnexion de réseaux, peering
  ga: idirnascadh líonraí
  hr: međupovezivanje mreža, peering
  hu: hálózatok összekapcsolása, peering
  it: interconnessione di reti, peering
  lt: tinklų sujungimas, peering
  lv: tīklu starpsavienojums, peering
  mt: interkonnessjoni tan-networks
  nl: interconnectie, peering
  pl: peering, połączenia międzyoperatorskie
  pt: interligação de redes, peering
  ro: interconectarea rețelelor, peering
  sk: prepojenie sietí, peering
  sl: medomrežna povezava, peering
  sv: samtrafik mellan nät, peering
  see: internet traffic, data centre, backbone network, internet exchange point, leased line

internet exchange point:
  bg: точка за обмен на интернет трафик
  cs: IXP, propojovací uzel internetu
  da: internetudvekslingspunkt
  de: IXP, Internetknoten
  el: κόμβος ανταλλαγής κίνησης
  en: IXP, internet exchange point
  es: punto neutro de internet
  et: interneti sõlmpunkt
  fi: internetin yhdysliikennepiste
  fr: IXP, GIX, point d'échange internet
  ga: malartán idirlín
  hr: internetska razmjenska točka
  hu: internetkicserélő központ
  it: punto di interscambio internet
  lt: interneto mainų taškas
  lv: interneta apmaiņas punkts
  mt: punt ta' skambju tal-internet
  nl: internetknooppunt
  pl: punkt wymiany ruchu internetowego
  pt: ponto de troca de tráfego
  ro: punct de schimb internet
  sk: internetový prepojovací uzol
  sl: internetno stičišče
  sv: internetknutpunkt
  see: network interconnection, data centre
  broader: network interconnection

backbone network:
  bg: опорна мрежа, магистрална мрежа
  cs: páteřní síť
  da: backbone-net
  de: Backbone-Netz, Kernnetz
  el: δίκτυο κορμού
  en: backbone network, core network
  es: red troncal
  et: magistraalvõrk, magistraalvõrgu
  fi: runkoverkko
  fr: réseau dorsal, réseau fédérateur, backbone
  ga: cnámh droma an líonra
  hr: okosnica mreže, jezgrena mreža
  hu: gerinchálózat, gerinchálózatok
  it: rete dorsale, backbone
  lt: magistralinis tinklas
  lv: maģistrālais tīkls
  mt: network ewlieni
  nl: backbone, kernnetwerk
  pl: sieć szkieletowa
  pt: rede dorsal
  ro: rețea magistrală
  sk: chrbticová sieť
  sl: hrbtenično omrežje
  sv: stomnät för data, kärnnät
  see: fibre optic, network interconnection, submarine cable
  broader: telecom infrastructure

submarine cable:
  bg: подводен кабел
  cs: podmořský kabel
  da: søkabel
  de: Seekabel, Unterseekabel
  el: υποβρύχιο καλώδιο
  en: submarine cable, undersea cable
  es: cable submarino
  et: merekaabel, merekaabli
  fi: merikaapeli
  fr: câble sous-marin
  ga: cábla fomhuirí
  hr: podmorski kabel
  hu: tenger alatti kábel
  it: cavo sottomarino
  lt: jūrinis kabelis
  lv: zemūdens kabelis
  mt: kejbil taħt il-baħar
  nl: zeekabel
  pl: kabel podmorski
  pt: cabo submarino
  ro: cablu submarin
  sk: podmorský kábel
  sl: podmorski kabel
  sv: sjökabel
  see: backbone network

content delivery network:
  bg: мрежа за доставка на съдържание, CDN
  cs: síť pro doručování obsahu, CDN
  da: indholdsleveringsnetværk, CDN
  de: Content Delivery Network, CDN, Inhaltsauslieferung
  el: δίκτυο διανομής περιεχομένου, CDN
  en: content delivery network, CDN, CDNs
  es: red de distribución de contenidos, CDN, red de entrega
  et: sisuedastusvõrk, CDN, sisuedastusvõrgu
  fi: sisällönjakeluverkko, CDN
  fr: réseau de diffusion de contenu, CDN
  ga: líonra seachadta ábhair, CDN
  hr: mreža za isporuku sadržaja, CDN
  hu: tartalomszolgáltató hálózat, CDN
  it: rete di distribuzione dei contenuti, CDN
  lt: turinio pateikimo tinklas, CDN
  lv: satura piegādes tīkls, CDN
  mt: network għat-twassil tal-kontenut, CDN
  nl: contentdistributienetwerk, CDN
  pl: sieć dostarczania treści, CDN
  pt: rede de distribuição de conteúdos, CDN
  ro: rețea de livrare a conținutului, CDN
  sk: sieť na doručovanie obsahu, CDN
  sl: omrežje za dostavo vsebin, CDN
  sv: innehållsleveransnätverk, CDN
  see: cache, web hosting, video streaming, Cloudflare, edge computing
  see pl: przyspieszenie strony

Cloudflare:
  bg: Cloudflare
  cs: Cloudflare
  da: Cloudflare
  de: Cloudflare
  el: Cloudflare
  en: Cloudflare
  es: Cloudflare
  et: Cloudflare
  fi: Cloudflare
  fr: Cloudflare
  ga: Cloudflare
  hr: Cloudflare
  hu: Cloudflare
  it: Cloudflare
  lt: Cloudflare
  lv: Cloudflare
  mt: Cloudflare
  nl: Cloudflare
  pl: Cloudflare
  pt: Cloudflare
  ro: Cloudflare
  sk: Cloudflare
  sl: Cloudflare
  sv: Cloudflare
  see: content delivery network
  broader: content delivery network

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
  cs: proxy server, proxy
  da: proxyserver
  de: Proxy-Server, Proxy
  el: διακομιστής μεσολάβησης, proxy
  en: proxy server, proxy
  es: servidor proxy, proxy
  et: puhverserver, proksi
  fi: välityspalvelin, proxy, välityspalvelimen
  fr: serveur mandataire, proxy
  ga: seachfhreastalaí, freastalaí seach
  hr: proxy poslužitelj, posrednički poslužitelj
  hu: proxyszerver, proxy
  it: server proxy, proxy
  lt: įgaliotasis serveris, tarpinis serveris
  lv: starpniekserveris
  mt: proxy server, proxy
  nl: proxyserver, proxy
  pl: serwer proxy, serwer pośredniczący, proxy
  pt: servidor proxy, proxy
  ro: server proxy
  sk: proxy server, proxy
  sl: posredniški strežnik, proxy
  sv: proxyserver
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
  see: IT monitoring, network management, network outage, internet traffic, quality of service
  broader: IT monitoring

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
  broader: service outage

network protocol:
  bg: мрежов протокол
  cs: síťový protokol
  da: netværksprotokol
  de: Netzwerkprotokoll, Kommunikationsprotokoll
  el: πρωτόκολλο δικτύου, πρωτόκολλο επικοινωνίας
  en: network protocol, communication protocol
  es: protocolo de red, protocolo de comunicación
  et: võrguprotokoll, sideprotokoll, võrguprotokolli, sideprotokolli
  fi: verkkoprotokolla, tietoliikenneprotokolla
  fr: protocole réseau, protocole de communication
  ga: prótacal líonra, prótacal cumarsáide
  hr: mrežni protokol, komunikacijski protokol
  hu: hálózati protokoll, kommunikációs protokoll
  it: protocollo di rete, protocollo di comunicazione
  lt: tinklo protokolas, ryšio protokolas
  lv: tīkla protokols, sakaru protokols
  mt: protokoll tan-network
  nl: netwerkprotocol, communicatieprotocol
  pl: protokół sieciowy, protokół komunikacyjny
  pt: protocolo de rede, protocolo de comunicação
  ro: protocol de rețea, protocol de comunicare
  sk: sieťový protokol, komunikačný protokol
  sl: omrežni protokol, komunikacijski protokol
  sv: nätverksprotokoll, kommunikationsprotokoll
  see: computer network, IP address, TCP/IP, HTTP, MQTT, time server

TCP/IP:
  bg: TCP/IP
  cs: TCP/IP
  da: TCP/IP
  de: TCP/IP
  el: TCP/IP
  en: TCP/IP
  es: TCP/IP
  et: TCP/IP
  fi: TCP/IP
  fr: TCP/IP
  ga: TCP/IP
  hr: TCP/IP
  hu: TCP/IP
  it: TCP/IP
  lt: TCP/IP
  lv: TCP/IP
  mt: TCP/IP
  nl: TCP/IP
  pl: TCP/IP
  pt: TCP/IP
  ro: TCP/IP
  sk: TCP/IP
  sl: TCP/IP
  sv: TCP/IP
  see: network protocol, HTTP
  broader: network protocol

HTTP:
  bg: HTTP
  cs: HTTP
  da: HTTP
  de: HTTP
  el: HTTP
  en: HTTP
  es: HTTP
  et: HTTP
  fi: HTTP
  fr: HTTP
  ga: HTTP
  hr: HTTP
  hu: HTTP
  it: HTTP
  lt: HTTP
  lv: HTTP
  mt: HTTP
  nl: HTTP
  pl: HTTP
  pt: HTTP
  ro: HTTP
  sk: HTTP
  sl: HTTP
  sv: HTTP
  see: network protocol, TCP/IP
  broader: network protocol

software-defined networking:
  bg: софтуерно дефинирана мрежа
  cs: softwarově definovaná síť, SDN
  da: softwaredefineret netværk, SDN
  de: Software-defined Networking, SDN
  el: δίκτυο οριζόμενο από λογισμικό, SDN
  en: software-defined networking, SDN
  es: red definida por software, SDN
  et: tarkvaraline võrk, SDN
  fi: ohjelmisto-ohjattu verkko, SDN
  fr: réseau défini par logiciel, SDN
  ga: líonrú bogearraí-shainithe, SDN
  hr: softverski definirana mreža, SDN
  hu: szoftveresen definiált hálózat, SDN
  it: rete definita dal software, SDN
  lt: programiškai apibrėžtas tinklas, SDN
  lv: programmatūras definēts tīkls, SDN
  mt: network definit mis-software, SDN
  nl: softwaregedefinieerd netwerk, SDN
  pl: sieć definiowana programowo, SDN
  pt: rede definida por software, SDN
  ro: rețea definită prin software, SDN
  sk: softvérovo definovaná sieť, SDN
  sl: programsko določeno omrežje, SDN
  sv: programvarudefinierat nätverk, SDN
  see: computer network, virtualization, infrastructure as a service, virtual network, virtual private cloud, network slicing

virtual network:
  bg: виртуална мрежа
  cs: virtuální síť
  da: virtuelt netværk
  de: virtuelles Netzwerk
  el: εικονικό δίκτυο
  en: virtual network
  es: red virtual
  et: virtuaalvõrk, virtuaalvõrgu
  fi: virtuaaliverkko
  fr: réseau virtuel
  ga: líonra fíorúil
  hr: virtualna mreža
  hu: virtuális hálózat
  it: rete virtuale
  lt: virtualus tinklas
  lv: virtuālais tīkls
  mt: network virtwali
  nl: virtueel netwerk
  pl: sieć wirtualna
  pt: rede virtual
  ro: rețea virtuală
  sk: virtuálna sieť
  sl: navidezno omrežje
  sv: virtuellt nätverk
  see: software-defined networking
  broader: computer network

telecom infrastructure:
  bg: телекомуникационна инфраструктура
  cs: telekomunikační infrastruktura
  da: teleinfrastruktur
  de: Telekommunikationsinfrastruktur
  el: τηλεπικοινωνιακή υποδομή
  en: telecom infrastructure
  es: infraestructura de telecomunicaciones
  et: sidetaristu
  fi: viestintäinfrastruktuuri
  fr: infrastructure télécom
  ga: bonneagar teileachumarsáide
  hr: telekomunikacijska infrastruktura
  hu: távközlési infrastruktúra
  it: infrastruttura di telecomunicazione
  lt: ryšių infrastruktūra
  lv: telekomunikāciju infrastruktūra
  mt: infrastruttura tat-telekomunikazzjoni
  nl: telecominfrastructuur
  pl: infrastruktura telekomunikacyjna
  pt: infraestrutura de telecomunicações
  ro: infrastructură de telecomunicații
  sk: telekomunikačná infraštruktúra
  sl: telekomunikacijska infrastruktura
  sv: teleinfrastruktur
  see: fibre optic, mobile mast, utility network, cable duct, network planning
  see fi: televerkko
  see fr: génie civil télécom
  see hu: alépítmény

cable duct:
  bg: кабелна канална мрежа
  cs: kabelovod, chránička, chrániček
  da: kabelrør, tomrør
  de: Leerrohr, Kabelkanal
  el: σωληνώσεις καλωδίων
  en: cable duct, conduit
  es: canalización de cables, canalización de telecomunicaciones
  et: kaablikanalisatsioon
  fi: kaapelikanava
  fr: fourreaux télécom, fourreau
  ga: ducht cábla
  hr: kabelska kanalizacija
  hu: kábelcsatorna, kábelcsatornák
  it: cavidotto
  lt: ryšių kabelių kanalai
  lv: kabeļu kanalizācija
  mt: kanal tal-kejbils
  nl: kabelgoot, mantelbuis, wachtbuis
  pl: kanalizacja kablowa, kanał technologiczny
  pt: condutas de cabos
  ro: canalizație pentru cabluri
  sk: káblovod
  sl: kabelska kanalizacija
  sv: kanalisation för fiber, kabelkanalisation
  see: telecom infrastructure

network cable:
  bg: мрежов кабел, кабел за интернет, UTP
  cs: síťový kabel, kabel k internetu, UTP
  da: netværkskabel, netværkskabler, ethernetkabel
  de: Netzwerkkabel, LAN-Kabel, Ethernetkabel
  el: καλώδιο δικτύου, καλώδια δικτύου
  en: network cable, ethernet cable, LAN cable
  es: cable de red, cable ethernet
  et: võrgukaabel, võrgukaablid
  fi: verkkokaapeli, ethernet-kaapeli, nettijohto, nettijohdon
  fr: câble réseau, câble ethernet
  ga: cábla líonra
  hr: mrežni kabel, kabel za internet, UTP
  hu: hálózati kábel, netkábel, UTP-kábel
  it: cavo di rete, cavo ethernet, cavo LAN
  lt: tinklo kabelis, interneto kabelis
  lv: tīkla kabelis, interneta kabelis
  mt: kejbil tan-network, kejbils tan-network
  nl: netwerkkabel, UTP-kabel, internetkabel
  pl: kabel sieciowy, kable sieciowe, skrętka, patchcord, skrętek
  pt: cabo de rede, cabo ethernet
  ro: cablu de rețea, cabluri de rețea, cablu ethernet, cablu UTP
  sk: sieťový kábel, kábel k internetu, UTP
  sl: omrežni kabel, kabel za internet, UTP
  sv: nätverkskabel, nätverkskablar, datakabel
  see: computer network, network equipment, Ethernet, structured cabling
  see es: RJ45
  see fr: RJ45
  see mt: kejbil
  see pt: RJ45
  see sv: nätverksuttag

Ethernet:
  bg: Ethernet
  cs: Ethernet
  da: Ethernet
  de: Ethernet
  el: Ethernet
  en: Ethernet
  es: Ethernet
  et: Ethernet
  fi: Ethernet
  fr: Ethernet
  ga: Ethernet
  hr: Ethernet
  hu: Ethernet
  it: Ethernet
  lt: Ethernet
  lv: Ethernet
  mt: Ethernet
  nl: Ethernet
  pl: Ethernet
  pt: Ethernet
  ro: Ethernet
  sk: Ethernet
  sl: Ethernet
  sv: Ethernet
  see: network cable, structured cabling

structured cabling:
  bg: структурно окабеляване
  cs: strukturovaná kabeláž
  da: kabling
  de: Verkabelung, strukturierte Verkabelung
  el: δομημένη καλωδίωση, καλωδίωση
  en: network cabling, structured cabling
  es: cableado estructurado
  et: struktuurkaabeldus, kaabeldus
  fi: yleiskaapelointi, yleiskaapeloinnin
  fr: câblage informatique
  ga: cáblú struchtúrtha
  hr: strukturno kabliranje
  hu: strukturált kábelezés
  it: cablaggio strutturato, cablaggio di rete
  lt: struktūrizuotas kabeliavimas
  lv: strukturētā kabeļu sistēma
  mt: kejbils strutturati
  nl: gestructureerde bekabeling
  pl: okablowanie strukturalne
  pt: cablagem estruturada
  ro: cablare structurată
  sk: štruktúrovaná kabeláž
  sl: strukturirano ožičenje
  sv: strukturerat kablage
  see: network cable, Ethernet

digital divide:
  bg: цифрово разделение
  cs: digitální propast, digitální vyloučení
  da: digital kløft
  de: digitale Kluft
  el: ψηφιακό χάσμα
  en: digital divide, digital exclusion, digital gap
  es: brecha digital, exclusión digital
  et: digilõhe
  fi: digitaalinen kuilu, digikuilu
  fr: exclusion numérique, fracture numérique
  ga: deighilt dhigiteach
  hr: digitalni jaz
  hu: digitális szakadék
  it: divario tecnologico, esclusione digitale, digital divide, divario digitale
  lt: skaitmeninė atskirtis
  lv: digitālā plaisa
  mt: distakk diġitali
  nl: digitale uitsluiting, digitale kloof
  pl: wykluczenie cyfrowe
  pt: fosso digital, exclusão digital
  ro: decalaj digital, excluziune digitală
  sk: digitálna priepasť
  sl: digitalni razkorak
  sv: digital klyfta, digitalt utanförskap
  see: internet access, digital skills, broadband coverage, digital inclusion, digital economy, internet usage, DESI
  see es: analfabetismo digital
  see fr: illectronisme
  see nl: digibeet
  see pt: iliteracia digital

digital inclusion:
  bg: цифрово приобщаване
  cs: digitální začleňování
  da: digital inklusion
  de: digitale Teilhabe
  el: ψηφιακή ένταξη
  en: digital inclusion
  es: inclusión digital
  et: digitaalne kaasatus
  fi: digiosallisuus, digiosallisuuden
  fr: inclusion numérique
  ga: cuimsiú digiteach
  hr: digitalna uključenost
  hu: digitális befogadás
  it: inclusione digitale
  lt: skaitmeninė įtrauktis
  lv: digitālā iekļaušana
  mt: inklużjoni diġitali
  nl: digitale inclusie
  pl: włączenie cyfrowe
  pt: inclusão digital
  ro: incluziune digitală
  sk: digitálne začlenenie
  sl: digitalna vključenost
  sv: digital inkludering
  see: digital divide, digital skills, internet usage

telecom regulator:
  bg: регулатор на съобщенията
  cs: regulátor telekomunikací
  da: telemyndighed
  de: Regulierungsbehörde für Telekommunikation
  el: ρυθμιστική αρχή τηλεπικοινωνιών
  en: telecom regulator
  es: regulador de telecomunicaciones
  et: sideturu järelevalve
  fi: viestintäviranomainen, viestintäviranomaisen
  fr: régulateur des télécoms
  ga: rialtóir teileachumarsáide
  hr: regulator telekomunikacija
  hu: hírközlési hatóság
  it: autorità per le comunicazioni
  lt: ryšių reguliuotojas
  lv: sakaru regulators
  mt: regolatur tat-telekomunikazzjoni
  nl: telecomtoezichthouder
  pl: regulator telekomunikacyjny
  pt: regulador das telecomunicações
  ro: autoritate de reglementare în comunicații
  sk: regulátor telekomunikácií
  sl: regulator telekomunikacij
  sv: telemyndighet
  see: telecommunications, radio spectrum, net neutrality, internet censorship
  broader: supervisory authority
  see de: Telekommunikationsregulierung
  see el: ΕΕΤΤ
  see en: telecommunications regulation
  see es: CMT
  see et: TTJA
  see fr: régulation des télécoms, ARCEP
  see it: AGCOM
  see lt: RRT
  see lv: SPRK
  see mt: MCA
  see pt: ANACOM
  see ro: ANCOM

net neutrality:
  bg: мрежова неутралност
  cs: síťová neutralita
  da: netneutralitet
  de: Netzneutralität
  el: ουδετερότητα δικτύου
  en: net neutrality
  es: neutralidad de la red, neutralidad de internet
  et: võrgu neutraalsus
  fi: verkkoneutraliteetti
  fr: neutralité du net, neutralité d'internet
  ga: neodracht líonra
  hr: mrežna neutralnost
  hu: hálózatsemlegesség
  it: neutralità della rete, net neutrality
  lt: tinklo neutralumas
  lv: tīkla neitralitāte
  mt: newtralità tan-net
  nl: netneutraliteit
  pl: neutralność sieci
  pt: neutralidade da rede, neutralidade da internet
  ro: neutralitatea rețelei
  sk: sieťová neutralita
  sl: nevtralnost omrežja
  sv: nätneutralitet
  see: telecom regulator, telecommunications law

edge computing:
  bg: периферни изчисления, изчисления в периферията, edge computing, edge
  cs: edge computing, výpočty na okraji sítě, edge, okrajové výpočty, výpočty na hraně
  da: edge computing, databehandling ved kanten
  de: Edge-Computing, Randdatenverarbeitung
  el: υπολογιστική παρυφών, υπολογιστική στα άκρα του δικτύου, edge computing, edge, υπολογιστική αιχμής
  en: edge computing, edge cloud, ?edge
  es: computación en el borde, computación perimetral, edge computing, ?edge, informática perimetral
  et: servtöötlus, servaarvutus, edge computing
  fi: reunalaskenta, edge computing
  fr: informatique en périphérie, edge computing, informatique de périphérie, edge, calcul en périphérie
  ga: ríomhaireacht imeallach, ríomhaireacht imill
  hr: računalstvo na rubu, rubno računalstvo, edge computing, edge, rubno računarstvo
  hu: peremhálózati számítástechnika, peremszámítás, edge computing, peremhálózati számítás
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
  see: edge node, Internet of Things, cloud computing, fog computing, edge data centre, IoT gateway, content delivery network, edge AI

edge node:
  bg: периферен възел
  cs: edge server, okrajový uzel
  da: edge-server
  de: Edge-Server, Edge-Knoten
  el: κόμβος παρυφών, διακομιστής παρυφών
  en: edge node, edge server, edge device
  es: nodo de borde, servidor perimetral
  et: servasõlm
  fi: reunapalvelin, reunasolmu, reunapalvelimen
  fr: nœud de périphérie, serveur edge
  ga: nód imeallach, freastalaí imill
  hr: rubni čvor, rubni poslužitelj
  hu: peremcsomópont, peremhálózati szerver, peremcsomópontok
  it: nodo edge, server edge
  lt: paribio mazgas, paribio serveris
  lv: perifērijas mezgls, perifērijas serveris
  mt: node fit-tarf, server edge
  nl: edge-node, edge-server
  pl: węzeł brzegowy, serwer brzegowy
  pt: nó periférico, servidor periférico
  ro: nod edge, server edge
  sk: edge server, okrajový uzol
  sl: robno vozlišče, robni strežnik
  sv: kantnod, edge-server
  see: edge computing, data centre, IoT gateway, edge data centre
  broader: edge computing
  see bg: крайно устройство

edge data centre:
  bg: периферен център за данни
  cs: edge datacentrum
  da: edge-datacenter, edge-datacentre
  de: Edge-Rechenzentrum
  el: κέντρο δεδομένων παρυφών
  en: edge data centre
  es: centro de datos de proximidad
  et: serva andmekeskus
  fi: reunadatakeskus, reunadatakeskuksen
  fr: centre de données de proximité
  ga: lárionad sonraí imill
  hr: rubni podatkovni centar
  hu: peremhálózati adatközpont
  it: data center di prossimità
  lt: paribio duomenų centras
  lv: perifērijas datu centrs
  mt: edge data centre
  nl: edge-datacenter
  pl: brzegowe centrum danych
  pt: centro de dados de proximidade
  ro: centru de date la margine
  sk: edge dátové centrum
  sl: robni podatkovni center
  sv: lokalt datacenter
  see: edge node, edge computing, data centre
  broader: data centre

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
  see: Internet of Things, device management, sensor data, MQTT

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
  see: sensor, real-time data, telemetry, IoT platform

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
  see: sensor, LoRaWAN, environmental monitoring, citizen sensing

temperature sensor:
  bg: температурен датчик, температурен сензор
  cs: teplotní čidlo, teplotní senzor, teplotních čidel
  da: temperatursensor, temperaturføler
  de: Temperatursensor, Temperaturfühler
  el: αισθητήρας θερμοκρασίας
  en: temperature sensor
  es: sensor de temperatura, sonda de temperatura
  et: temperatuuriandur
  fi: lämpötila-anturi
  fr: capteur de température, sonde de température
  ga: braiteoir teochta
  hr: senzor temperature, temperaturni senzor
  hu: hőmérséklet-érzékelő
  it: sensore di temperatura, sonda di temperatura
  lt: temperatūros jutiklis
  lv: temperatūras sensors
  mt: sensur tat-temperatura
  nl: temperatuursensor
  pl: czujnik temperatury
  pt: sensor de temperatura, sonda de temperatura
  ro: senzor de temperatură
  sk: snímač teploty, teplotný senzor
  sl: temperaturni senzor, senzor temperature, temperaturna sonda
  sv: temperaturgivare, temperatursensor, temperatursensorer
  see: sensor, temperature, humidity sensor, thermometer
  see it: termometro digitale
  see ro: termometru digital
  broader: sensor

humidity sensor:
  bg: сензор за влажност, влагомер
  cs: senzor vlhkosti, vlhkoměr
  da: fugtsensor
  de: Feuchtesensor
  el: αισθητήρας υγρασίας
  en: humidity sensor
  es: sensor de humedad
  et: niiskusandur
  fi: kosteusanturi
  fr: capteur d'humidité
  ga: braiteoir taise
  hr: senzor vlage, vlagomjer
  hu: páratartalom-érzékelő
  it: sensore di umidità
  lt: drėgmės jutiklis
  lv: mitruma sensors
  mt: sensur tal-umdità
  nl: vochtsensor
  pl: czujnik wilgotności, higrometr
  pt: sensor de humidade
  ro: senzor de umiditate
  sk: senzor vlhkosti, vlhkomer
  sl: senzor vlage, vlagomer
  sv: fuktsensor, fuktsensorer
  see: temperature sensor, sensor, thermometer
  broader: sensor

thermometer:
  bg: термометър, термометри
  cs: teploměr
  da: termometer
  de: Thermometer
  el: θερμόμετρο
  en: thermometer
  es: termómetro
  et: termomeeter, kraadiklaas
  fi: lämpömittari
  fr: thermomètre
  ga: teirmiméadar
  hr: termometar, toplomjer
  hu: hőmérő
  it: termometro
  lt: termometras
  lv: termometrs
  mt: termometru
  nl: thermometer
  pl: termometr
  pt: termómetro
  ro: termometru
  sk: teplomer
  sl: termometer
  sv: termometer
  see: temperature sensor, temperature, cold weather, humidity sensor
  broader: measuring instrument

motion sensor:
  bg: датчик за движение
  cs: pohybové čidlo, detektor pohybu, čidlo pohybu, pohybový senzor, pohybových čidel
  da: bevægelsessensor
  de: Bewegungsmelder, Bewegungssensor
  el: αισθητήρας κίνησης, ανιχνευτής κίνησης
  en: motion sensor, motion detector, movement sensor
  es: sensor de movimiento, detector de movimiento
  et: liikumisandur
  fi: liiketunnistin, liiketunnistimen
  fr: détecteur de mouvement, capteur de mouvement
  ga: braiteoir gluaisne
  hr: senzor pokreta, detektor pokreta
  hu: mozgásérzékelő
  it: sensore di movimento, rilevatore di movimento
  lt: judesio jutiklis
  lv: kustības sensors
  mt: sensur tal-moviment
  nl: bewegingssensor, bewegingsmelder
  pl: czujnik ruchu, czujka ruchu
  pt: sensor de movimento, detetor de movimento
  ro: senzor de mișcare, detector de mișcare
  sk: pohybový senzor, snímač pohybu, detektor pohybu
  sl: senzor gibanja
  sv: rörelsesensor, rörelsedetektor, rörelsevakt, rörelsesensorer
  see: sensor, alarm system, smart home, presence sensor
  broader: sensor

presence sensor:
  bg: сензор за присъствие
  cs: čidlo přítomnosti
  da: tilstedeværelsessensor
  de: Präsenzmelder
  el: αισθητήρας παρουσίας
  en: presence detector
  es: detector de presencia
  et: kohalolekuandur
  fi: läsnäolotunnistin, läsnäolotunnistimen
  fr: détecteur de présence
  ga: braiteoir láithreachta
  hr: senzor prisutnosti
  hu: jelenlét-érzékelő
  it: rilevatore di presenza, sensori di presenza
  lt: buvimo jutiklis
  lv: klātbūtnes sensors
  mt: ditekter tal-preżenza
  nl: aanwezigheidssensor
  pl: czujnik obecności
  pt: detetor de presença
  ro: senzor de prezență
  sk: snímač prítomnosti
  sl: senzor prisotnosti
  sv: närvarogivare
  see: motion sensor, sensor
  broader: sensor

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
  see: sensor, visitor numbers, traffic count, footfall

LoRaWAN:
  bg: LoRaWAN
  cs: LoRaWAN
  da: LoRaWAN
  de: LoRaWAN
  el: LoRaWAN
  en: LoRaWAN
  es: LoRaWAN, LoRa
  et: LoRaWAN
  fi: LoRaWAN
  fr: LoRaWAN, LoRa
  ga: LoRaWAN
  hr: LoRaWAN
  hu: LoRaWAN
  it: LoRaWAN, LoRa
  lt: LoRaWAN
  lv: LoRaWAN
  mt: LoRaWAN
  nl: LoRaWAN
  pl: LoRaWAN
  pt: LoRaWAN, LoRa
  ro: LoRaWAN, LoRa
  sk: LoRaWAN
  sl: LoRaWAN
  sv: LoRaWAN
  see: LPWAN, sensor network, Internet of Things, IoT gateway, NB-IoT, Sigfox
  broader: LPWAN
  see cs: Sigfox
  see pt: Sigfox
  see ro: Sigfox
  see sk: Sigfox

NB-IoT:
  bg: NB-IoT
  cs: NB-IoT
  da: NB-IoT
  de: NB-IoT
  el: NB-IoT
  en: NB-IoT
  es: NB-IoT
  et: NB-IoT
  fi: NB-IoT
  fr: NB-IoT
  ga: NB-IoT
  hr: NB-IoT
  hu: NB-IoT
  it: NB-IoT
  lt: NB-IoT
  lv: NB-IoT
  mt: NB-IoT
  nl: NB-IoT
  pl: NB-IoT
  pt: NB-IoT
  ro: NB-IoT
  sk: NB-IoT
  sl: NB-IoT
  sv: NB-IoT
  see: LPWAN, Internet of Things, LoRaWAN
  broader: LPWAN

LPWAN:
  bg: LPWAN
  cs: LPWAN
  da: LPWAN
  de: LPWAN, Funknetz für Sensoren
  el: LPWAN
  en: LPWAN, low-power network
  es: LPWAN, red de bajo consumo
  et: LPWAN
  fi: LPWAN
  fr: LPWAN, réseau bas débit
  ga: LPWAN
  hr: LPWAN
  hu: LPWAN
  it: LPWAN
  lt: LPWAN
  lv: LPWAN
  mt: LPWAN
  nl: LPWAN
  pl: LPWAN
  pt: LPWAN
  ro: LPWAN
  sk: LPWAN
  sl: LPWAN
  sv: LPWAN
  see: LoRaWAN, NB-IoT

Bluetooth:
  bg: Bluetooth, блутут
  cs: Bluetooth
  da: Bluetooth
  de: Bluetooth
  el: Bluetooth
  en: Bluetooth
  es: Bluetooth
  et: Bluetooth
  fi: Bluetooth
  fr: Bluetooth
  ga: Bluetooth
  hr: Bluetooth
  hu: Bluetooth
  it: Bluetooth
  lt: Bluetooth
  lv: Bluetooth
  mt: Bluetooth
  nl: Bluetooth
  pl: Bluetooth
  pt: Bluetooth
  ro: Bluetooth
  sk: Bluetooth
  sl: Bluetooth
  sv: Bluetooth
  see: wireless internet, NFC, Bluetooth beacon, IoT device, Zigbee, RFID

NFC:
  bg: NFC
  cs: NFC
  da: NFC, nærfeltskommunikation
  de: NFC, Nahfeldkommunikation
  el: NFC, επικοινωνία κοντινού πεδίου
  en: NFC, near-field communication
  es: NFC, comunicación de campo cercano
  et: NFC, lähiväljaside
  fi: NFC, lähikenttäviestintä
  fr: NFC, communication en champ proche
  ga: NFC, cumarsáid neasréimse
  hr: NFC, komunikacija kratkog dometa
  hu: NFC, közeli kommunikáció
  it: NFC, comunicazione in prossimità
  lt: NFC, artimojo lauko ryšys
  lv: NFC, tuvlauka sakari
  mt: NFC
  nl: NFC, near-field communication
  pl: NFC, komunikacja bliskiego zasięgu
  pt: NFC, comunicação de campo próximo
  ro: NFC, comunicare în câmp apropiat
  sk: NFC
  sl: NFC, komunikacija kratkega dosega
  sv: NFC, närfältskommunikation
  see: RFID, Bluetooth, wireless internet, IoT device, Zigbee, Bluetooth beacon
  see bg: безконтактна комуникация
  see cs: bezkontaktní komunikace, bezdrátový, bezkontaktní
  see pl: bezprzewodowy, płatność zbliżeniowa
  see sk: bezkontaktná komunikácia, bezdrôtový, bezkontaktný

Zigbee:
  bg: Zigbee
  cs: Zigbee
  da: Zigbee
  de: Zigbee
  el: Zigbee
  en: Zigbee
  es: Zigbee
  et: Zigbee
  fi: Zigbee
  fr: Zigbee
  ga: Zigbee
  hr: Zigbee
  hu: Zigbee
  it: Zigbee
  lt: Zigbee
  lv: Zigbee
  mt: Zigbee
  nl: Zigbee
  pl: Zigbee
  pt: Zigbee
  ro: Zigbee
  sk: Zigbee
  sl: Zigbee
  sv: Zigbee
  see: smart home, IoT protocol, NFC, Bluetooth
  broader: IoT protocol

RFID:
  bg: RFID, RFID етикет, радиочестотна идентификация
  cs: radiofrekvenční identifikace, RFID čip, RFID
  da: radiofrekvensidentifikation, RFID-tag, RFID
  de: Funketikett, RFID-Chip, RFID-Tag, RFID
  el: RFID, ραδιοσυχνική αναγνώριση, ετικέτα RFID
  en: radio-frequency identification, RFID tag, RFID
  es: identificación por radiofrecuencia, etiqueta RFID, RFID
  et: RFID, raadiosagedustuvastus, RFID-kiip
  fi: radiotaajuinen etätunnistus, RFID-tunniste, RFID
  fr: radio-identification, étiquette RFID, RFID
  ga: RFID, aithint radaimhinicíochta
  hr: RFID, radiofrekvencijska identifikacija, RFID oznaka
  hu: rádiófrekvenciás azonosítás, RFID-címke, RFID
  it: identificazione a radiofrequenza, etichetta RFID, RFID
  lt: RFID, radijo dažninis atpažinimas, RFID žyma
  lv: RFID, radiofrekvences identifikācija, RFID birka
  mt: RFID, identifikazzjoni bil-frekwenza tar-radju
  nl: radiofrequentie-identificatie, RFID-tag, RFID
  pl: identyfikacja radiowa, znacznik RFID, RFID
  pt: identificação por radiofrequência, etiqueta RFID, RFID
  ro: identificare prin radiofrecvență, etichetă RFID, RFID
  sk: rádiofrekvenčná identifikácia, RFID čip, RFID
  sl: radiofrekvenčna identifikacija, oznaka RFID, RFID
  sv: radiofrekvensidentifiering, RFID-tagg, RFID
  see: barcode, asset tracking, Bluetooth, NFC, QR code, GTIN

MQTT:
  bg: MQTT
  cs: MQTT
  da: MQTT
  de: MQTT
  el: MQTT
  en: MQTT
  es: MQTT
  et: MQTT
  fi: MQTT
  fr: MQTT
  ga: MQTT
  hr: MQTT
  hu: MQTT
  it: MQTT
  lt: MQTT
  lv: MQTT
  mt: MQTT
  nl: MQTT
  pl: MQTT
  pt: MQTT
  ro: MQTT
  sk: MQTT
  sl: MQTT
  sv: MQTT
  see: message broker, Internet of Things, network protocol, OPC UA, IoT protocol, IoT platform
  broader: IoT protocol

OPC UA:
  bg: OPC UA
  cs: OPC UA
  da: OPC UA
  de: OPC UA
  el: OPC UA
  en: OPC UA
  es: OPC UA
  et: OPC UA
  fi: OPC UA
  fr: OPC UA
  ga: OPC UA
  hr: OPC UA
  hu: OPC UA
  it: OPC UA
  lt: OPC UA
  lv: OPC UA
  mt: OPC UA
  nl: OPC UA
  pl: OPC UA
  pt: OPC UA
  ro: OPC UA
  sk: OPC UA
  sl: OPC UA
  sv: OPC UA
  see: IoT protocol, industrial control system, machine data, MQTT
  broader: IoT protocol

IoT protocol:
  bg: протокол за IoT
  cs: IoT protokol
  da: IoT-protokol
  de: IoT-Protokoll
  el: πρωτόκολλο IoT
  en: IoT protocol
  es: protocolo IoT
  et: IoT protokoll
  fi: IoT-protokolla
  fr: protocole IoT
  ga: prótacal IoT
  hr: IoT protokol
  hu: IoT-protokoll
  it: protocollo IoT
  lt: IoT protokolas
  lv: IoT protokols
  mt: protokoll IoT
  nl: IoT-protocol
  pl: protokół IoT
  pt: protocolo IoT
  ro: protocol IoT
  sk: IoT protokol
  sl: protokol IoT
  sv: IoT-protokoll
  see: MQTT, OPC UA, Internet of Things
  broader: network protocol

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
  bg: IoT шлюз
  cs: IoT brána
  da: IoT-gateway
  de: IoT-Gateway
  el: πύλη IoT
  en: IoT gateway, edge gateway
  es: pasarela IoT
  et: IoT lüüs
  fi: IoT-yhdyskäytävä
  fr: passerelle IoT
  ga: geata IoT
  hr: IoT pristupnik
  hu: IoT-átjáró
  it: gateway IoT
  lt: IoT sietuvas
  lv: IoT vārteja
  mt: gateway IoT
  nl: IoT-gateway
  pl: brama IoT
  pt: gateway IoT
  ro: gateway IoT
  sk: IoT brána
  sl: prehod IoT
  sv: IoT-gateway
  see: edge node, LoRaWAN, Internet of Things, network gateway, edge computing
  broader: network gateway

network gateway:
  bg: мрежов шлюз
  cs: síťová brána
  da: netværksgateway
  de: Netzwerk-Gateway
  el: πύλη δικτύου
  en: network gateway
  es: pasarela de red
  et: võrgulüüs
  fi: verkon yhdyskäytävä
  fr: passerelle réseau
  ga: geata líonra
  hr: mrežni pristupnik
  hu: hálózati átjáró
  it: gateway di rete
  lt: tinklo sietuvas
  lv: tīkla vārteja
  mt: gateway tan-network
  nl: netwerkgateway
  pl: brama sieciowa
  pt: gateway de rede
  ro: gateway de rețea
  sk: sieťová brána
  sl: omrežni prehod
  sv: nätverksgateway
  see: IoT gateway, router
  broader: network equipment

microcontroller:
  bg: микроконтролер
  cs: mikrokontrolér, jednočip
  da: mikrocontroller
  de: Mikrocontroller
  el: μικροελεγκτής
  en: microcontroller
  es: microcontrolador
  et: mikrokontroller
  fi: mikro-ohjain, mikrokontrolleri, mikro-ohjaimen
  fr: microcontrôleur
  ga: micririalaitheoir, micririalaitheoirí, micririalaitheora
  hr: mikrokontroler
  hu: mikrovezérlő, mikrokontroller
  it: microcontrollore
  lt: mikrovaldiklis
  lv: mikrokontrolleris
  mt: mikrokontrollur
  nl: microcontroller
  pl: mikrokontroler
  pt: microcontrolador
  ro: microcontroler
  sk: mikrokontrolér
  sl: mikrokrmilnik
  sv: mikrokontroller
  see: embedded system, electronics, sensor, Arduino, Raspberry Pi, single-board computer
  broader: embedded system
  see bg: ESP32
  see cs: ESP32
  see de: ESP32
  see hr: ESP32
  see pl: ESP32
  see sk: ESP32
  see sl: ESP32
  see sv: enkortsdator, enkortsdatorer

Arduino:
  bg: Arduino
  cs: Arduino
  da: Arduino
  de: Arduino
  el: Arduino
  en: Arduino
  es: Arduino
  et: Arduino
  fi: Arduino
  fr: Arduino
  ga: Arduino
  hr: Arduino
  hu: Arduino
  it: Arduino
  lt: Arduino
  lv: Arduino
  mt: Arduino
  nl: Arduino
  pl: Arduino
  pt: Arduino
  ro: Arduino
  sk: Arduino
  sl: Arduino
  sv: Arduino
  see: microcontroller, Raspberry Pi
  broader: microcontroller

Raspberry Pi:
  bg: Raspberry Pi
  cs: Raspberry Pi
  da: Raspberry Pi
  de: Raspberry Pi
  el: Raspberry Pi
  en: Raspberry Pi
  es: Raspberry Pi
  et: Raspberry Pi
  fi: Raspberry Pi
  fr: Raspberry Pi
  ga: Raspberry Pi
  hr: Raspberry Pi
  hu: Raspberry Pi
  it: Raspberry Pi
  lt: Raspberry Pi
  lv: Raspberry Pi
  mt: Raspberry Pi
  nl: Raspberry Pi
  pl: Raspberry Pi
  pt: Raspberry Pi
  ro: Raspberry Pi
  sk: Raspberry Pi
  sl: Raspberry Pi
  sv: Raspberry Pi
  see: microcontroller, Arduino

actuator:
  bg: изпълнителен механизъм, задвижка
  cs: akční člen, aktuátor
  da: aktuator
  de: Aktor, Stellantrieb, Aktorik
  el: ενεργοποιητής, μηχανισμός ενεργοποίησης
  en: actuator
  es: actuador
  et: täitur, ajam
  fi: toimilaite, aktuaattori
  fr: actionneur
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
  sk: akčný člen, aktuátor
  sl: aktuator, izvršilni člen
  sv: ställdon, aktuator
  see: sensor, industrial control system, automation
  see cs: servopohon
  see en: servo drive
  see fr: servomoteur
  see sk: servopohon

data logger:
  bg: регистратор на данни
  cs: datalogger, záznamník dat
  da: datalogger
  de: Datenlogger
  el: καταγραφικό δεδομένων
  en: data logger
  es: registrador de datos
  et: andmelogger
  fi: dataloggeri
  fr: enregistreur de données
  ga: logálaí sonraí
  hr: zapisivač podataka
  hu: adatgyűjtő eszköz
  it: registratore di dati, data logger
  lt: duomenų kaupiklis
  lv: datu reģistrators
  mt: data logger
  nl: datalogger
  pl: rejestrator danych
  pt: registador de dados
  ro: înregistrator de date
  sk: záznamník údajov, datalogger
  sl: zapisovalnik podatkov
  sv: datalogger
  see: sensor, telemetry, environmental monitoring, monitoring station
  see fi: mittauspiste
  see sv: mätpunkt

telemetry:
  bg: телеметрия
  cs: telemetrie
  da: telemetri
  de: Telemetrie
  el: τηλεμετρία
  en: telemetry
  es: telemetría
  et: telemeetria
  fi: telemetria
  fr: télémétrie
  ga: teiliméadracht
  hr: telemetrija
  hu: telemetria, telemetriák
  it: telemetria
  lt: telemetrija
  lv: telemetrija
  mt: telemetrija
  nl: telemetrie
  pl: telemetria
  pt: telemetria
  ro: telemetrie
  sk: telemetria, telemetrií
  sl: telemetrija
  sv: telemetri
  see: sensor data, smart meter, condition monitoring, remote meter reading, remote monitoring, data logger
  see es: telecontrol
  see pt: telegestão

remote meter reading:
  bg: дистанционно отчитане
  cs: dálkový odečet
  da: fjernaflæsning
  de: Fernauslesung
  el: απομακρυσμένη καταμέτρηση
  en: remote reading
  es: telelectura, lectura remota
  et: kauglugemine, kauglugemise
  fi: etäluenta
  fr: télérelevé, relevé à distance
  ga: cianléamh
  hr: daljinsko očitanje
  hu: távleolvasás
  it: telelettura, lettura a distanza
  lt: nuotolinis nuskaitymas
  lv: attālinātā nolasīšana
  mt: qari mill-bogħod
  nl: uitlezen op afstand
  pl: zdalny odczyt, odczyt zdalny
  pt: telecontagem, leitura remota
  ro: citire la distanță
  sk: diaľkový odpočet
  sl: daljinsko odčitavanje
  sv: fjärravläsning
  see: telemetry, smart meter, remote monitoring
  broader: telemetry

remote monitoring:
  bg: дистанционно наблюдение
  cs: dálkový monitoring
  da: fjernovervågning
  de: Fernüberwachung
  el: απομακρυσμένη παρακολούθηση
  en: remote monitoring
  es: monitorización remota
  et: kaugjälgimine, kaugjälgimise
  fi: etävalvonta
  fr: télésurveillance technique
  ga: cianmhonatóireacht
  hr: daljinski nadzor
  hu: távfelügyelet, távfelügyeleti
  it: monitoraggio remoto
  lt: nuotolinis stebėjimas
  lv: attālinātā uzraudzība
  mt: monitoraġġ mill-bogħod
  nl: bewaking op afstand
  pl: zdalny monitoring
  pt: monitorização remota
  ro: monitorizare la distanță
  sk: diaľkové monitorovanie
  sl: daljinski nadzor
  sv: fjärrövervakning
  see: telemetry, condition monitoring, remote meter reading, telemedicine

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
  fr: capteur de niveau, capteur de remplissage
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
  sv: nivågivare, nivåsensor, nivåsensorer, fyllnadsgrad
  see: sensor, waste container, water level, smart waste bin
  broader: sensor

CO2 sensor:
  bg: сензор за CO2
  cs: čidlo CO2
  da: CO2-måler
  de: CO2-Sensor
  el: αισθητήρας CO2
  en: CO2 sensor
  es: sensor de CO2
  et: CO2-andur
  fi: CO2-anturi, hiilidioksidimittari
  fr: capteur de CO2
  ga: braiteoir CO2
  hr: senzor CO2
  hu: CO2-érzékelő
  it: sensore di CO2
  lt: CO2 jutiklis
  lv: CO2 sensors
  mt: sensur tas-CO2
  nl: CO2-meter, CO2-sensor
  pl: czujnik CO2
  pt: sensor de CO2
  ro: senzor de CO2
  sk: senzor CO2
  sl: senzor CO2
  sv: koldioxidmätare, CO2-sensor, CO2-sensorer
  see: sensor, air quality, indoor air, gas sensor
  see en: air quality sensor
  broader: sensor

gas sensor:
  bg: газов датчик
  cs: detektor plynu
  da: gassensor
  de: Gassensor
  el: ανιχνευτής αερίου
  en: gas sensor
  es: detector de gas
  et: gaasiandur
  fi: kaasuanturi
  fr: détecteur de gaz
  ga: braiteoir gáis
  hr: detektor plina
  hu: gázérzékelő
  it: rilevatore di gas
  lt: dujų jutiklis
  lv: gāzes sensors
  mt: sensur tal-gass
  nl: gassensor
  pl: czujnik gazu
  pt: detetor de gás
  ro: detector de gaz
  sk: detektor plynu
  sl: detektor plina
  sv: gassensor, gassensorer
  see: CO2 sensor, sensor
  broader: sensor

asset tracking:
  bg: проследяване на активи
  cs: sledování majetku
  da: sporing af aktiver
  de: Asset-Tracking
  el: παρακολούθηση περιουσιακών στοιχείων
  en: track equipment, asset location tracking, asset tracking, location tracking
  es: seguimiento de activos GPS, seguimiento de activos
  et: varade jälgimine, varade jälgimise
  fi: omaisuuden paikannus
  fr: suivi d'actifs, suivi des actifs
  ga: rianú sócmhainní
  hr: praćenje imovine
  hu: eszközkövetés
  it: tracciamento degli asset
  lt: turto sekimas
  lv: aktīvu izsekošana
  mt: traċċar tal-assi
  nl: asset tracking, plaatsbepaling van materieel
  pl: śledzenie zasobów
  pt: rastreio de ativos
  ro: urmărirea activelor
  sk: sledovanie majetku
  sl: sledenje sredstvom
  sv: spårning av tillgångar
  see: vehicle tracking, RFID, satellite navigation, GPS tracker, asset management, fixed assets
  see de: Ortung
  see fi: GPS-seuranta

GPS tracker:
  bg: GPS тракер, тракер, локатор
  cs: GPS lokátor, lokátor, tracker
  da: GPS-tracker
  de: GPS-Tracker, GPS-Sender
  el: GPS tracker, εντοπιστής GPS
  en: GPS tracker, ?tracker
  es: localizador GPS, ?localizador, rastreador GPS, tracker, trackeres
  et: GPS-jälgija
  fi: GPS-paikannin
  fr: traceur GPS, balise GPS, tracker
  ga: rianaire GPS
  hr: GPS lokator, lokator, tracker
  hu: GPS-nyomkövető
  it: localizzatore GPS, tracker GPS, GPS tracker
  lt: GPS seklys
  lv: GPS izsekotājs
  mt: tracker GPS
  nl: gps-tracker
  pl: lokalizator GPS, lokalizator, tracker
  pt: localizador GPS, GPS tracker, rastreador GPS, tracker
  ro: localizator GPS, tracker GPS, GPS tracker
  sk: GPS lokátor, lokátor, tracker
  sl: GPS sledilnik, sledilnik, tracker
  sv: GPS-spårare
  see: asset tracking, vehicle tracking

webcam:
  bg: уеб камера, камера на живо
  cs: webkamera, živá kamera, online kamera, kamery živě
  da: webcam, webkamera, livekamera
  de: Webcam, Live-Kamera, Kamera live
  el: διαδικτυακή κάμερα, κάμερα live, webcam, web κάμερα
  en: webcam, live camera, live cam, live webcam, web cam
  es: cámara web, webcam, webcams, cámaras en directo
  et: veebikaamera
  fi: verkkokamera, web-kamera, webkamera, live-kamera, nettikamera
  fr: webcam, caméra en direct, caméra web
  ga: ceamara gréasáin, ceamara beo
  hr: web kamera, kamera uživo
  hu: webkamera, élő kamera, webkamerák, webcam
  it: webcam, telecamera in diretta, telecamere live, web cam
  lt: internetinė kamera, interneto kamera
  lv: tīmekļa kamera, tiešraides kamera, webkamera
  mt: webcam, kamera onlajn, kameras live, webcams
  nl: webcam, livecamera, live camera
  pl: kamera internetowa, kamera na żywo, kamerka, kamery online, kamerka internetowa, kamerek, kamerek internetowych
  pt: câmara web, webcam, câmaras ao vivo, webcams
  ro: cameră web, cameră live, webcam, webcam live
  sk: webkamera, živá kamera, online kamera, kamery naživo
  sl: spletna kamera, kamera v živo
  sv: webbkamera, livekamera, webcam, webbkameran
  see: video streaming, video surveillance, live stream
  see et: kaamera
  see ga: ceamaraí
  see hr: kamera
  see lt: kamera
  see lv: kamera
  see mt: kamera
  see sl: kamera

device management:
  bg: управление на устройства, отдалечено управление на устройства
  cs: správa zařízení, vzdálená správa zařízení
  da: enhedsadministration, enhedsstyring
  de: Gerätemanagement, Geräteverwaltung
  el: διαχείριση συσκευών
  en: remote device management, device management
  es: gestión de dispositivos
  et: seadmete haldus, seadmehaldus
  fi: päätelaitehallinta, laitehallinta
  fr: gestion des appareils, gestion de flotte d'appareils, gestion des terminaux
  ga: bainistíocht gléasanna
  hr: upravljanje uređajima
  hu: eszközfelügyelet, készülékkezelés, eszközfelügyeleti, eszközkezelés
  it: gestione dei dispositivi, gestione dispositivi
  lt: įrenginių valdymas
  lv: ierīču pārvaldība
  mt: ġestjoni tal-apparat
  nl: devicebeheer, apparaatbeheer
  pl: zarządzanie urządzeniami
  pt: gestão de dispositivos, gerenciamento de dispositivos
  ro: gestionarea dispozitivelor, managementul dispozitivelor
  sk: správa zariadení
  sl: upravljanje naprav
  sv: fjärrhantering av enheter, enhetshantering
  see: mobile device management, IoT platform, IT asset management
  see en: over-the-air update
  see es: actualización remota de dispositivos

audiovisual equipment:
  bg: аудиовизуална техника
  cs: audiovizuální technika
  da: av-udstyr
  de: Medientechnik
  el: οπτικοακουστικός εξοπλισμός
  en: audiovisual equipment
  es: equipo audiovisual
  et: audiovisuaaltehnika
  fi: av-laitteet
  fr: équipement audiovisuel
  ga: trealamh closamhairc
  hr: audiovizualna oprema
  hu: audiovizuális eszköz
  it: apparecchiature audiovisive
  lt: garso ir vaizdo įranga
  lv: audiovizuālā tehnika
  mt: tagħmir awdjoviżiv
  nl: audiovisuele apparatuur
  pl: sprzęt audiowizualny
  pt: equipamento audiovisual
  ro: echipamente audiovizuale
  sk: audiovizuálna technika
  sl: avdiovizualna oprema
  sv: av-utrustning
  see: projector, loudspeaker, microphone, video conferencing, meeting room, computer accessories, headphones
  see bg: озвучаване
  see cs: ozvučení
  see es: equipo de sonido
  see et: helitehnika
  see fr: sono
  see ga: córas fuaime
  see hr: ozvučenje
  see lt: garso aparatūra
  see lv: apskaņošana
  see mt: sound system
  see pl: nagłośnienie
  see pt: equipamento de som
  see sk: ozvučenie
  see sl: ozvočenje

projector:
  bg: проектор
  cs: projektor, dataprojektor
  da: projektor
  de: Projektor, Beamer
  el: projector, προβολέας διαφανειών, προτζέκτορας
  en: projector
  es: proyector
  et: projektor
  fi: projektori, videotykki
  fr: vidéoprojecteur
  ga: teilgeoir
  hr: projektor
  hu: projektor, kivetítő
  it: proiettore, videoproiettore
  lt: projektorius
  lv: projektors
  mt: projector
  nl: projector, beamer
  pl: projektor, rzutnik
  pt: projetor
  ro: proiector, videoproiector
  sk: projektor, dataprojektor
  sl: projektor
  sv: projektor, videoprojektor
  see: audiovisual equipment, microphone, headphones, loudspeaker
  broader: audiovisual equipment

microphone:
  bg: микрофон
  cs: mikrofon
  da: mikrofon
  de: Mikrofon
  el: μικρόφωνο
  en: microphone
  es: micrófono
  et: mikrofon
  fi: mikrofoni
  fr: microphone, ?micro
  ga: micreafón, micreafóin
  hr: mikrofon
  hu: mikrofon
  it: microfono, microfoni
  lt: mikrofonas
  lv: mikrofons
  mt: mikrofonu
  nl: microfoon
  pl: mikrofon
  pt: microfone
  ro: microfon, microfoane
  sk: mikrofón
  sl: mikrofon
  sv: mikrofon
  see: audiovisual equipment, projector, headphones, loudspeaker
  broader: audiovisual equipment

headphones:
  bg: слушалки
  cs: sluchátka
  da: headset, hovedtelefoner
  de: Headset, Kopfhörer
  el: ακουστικά
  en: headset, headphones
  es: auriculares
  et: kõrvaklapid, kõrvaklapp
  fi: kuulokkeet
  fr: casque audio, ?casque
  ga: cluasáin
  hr: slušalice
  hu: fejhallgató
  it: cuffie
  lt: ausinės
  lv: austiņas
  mt: headphones
  nl: headset, koptelefoon
  pl: słuchawki
  pt: auscultadores
  ro: căști audio
  sk: slúchadlá
  sl: slušalke
  sv: headset, hörlurar
  see: audiovisual equipment, projector, microphone, loudspeaker
  broader: audiovisual equipment

loudspeaker:
  bg: тонколона
  cs: reproduktor
  da: højttaler
  de: Lautsprecher
  el: ηχεία
  en: loudspeaker, speakers
  es: altavoces
  et: kõlar
  fi: kaiutin, kaiuttimet
  fr: haut-parleur
  ga: callairí
  hr: zvučnik, zvučnici
  hu: hangszóró
  it: casse audio
  lt: kolonėlė
  lv: skaļruņi
  mt: spikers, speakers
  nl: luidspreker
  pl: głośnik
  pt: colunas de som
  ro: ?boxe
  sk: reproduktor
  sl: zvočnik
  sv: högtalare
  see: audiovisual equipment, projector, microphone, headphones
  broader: audiovisual equipment

two-way radio:
  bg: радиостанция, радиовръзка
  cs: vysílačka, radiostanice, vysílaček
  da: walkie-talkie, radiokommunikation
  de: Funkgerät, Walkie-Talkie
  el: ασύρματος, πομποδέκτης, ασύρματοι
  en: two-way radio, walkie-talkie
  es: walkie-talkie, radio bidireccional, walkie
  et: raadiosaatja, käsiraadio, raadioside
  fi: radiopuhelin, walkie-talkie, radiopuhelimet, radioviestintä
  fr: talkie-walkie, radio professionnelle
  ga: raidió déthreo, siúlscéalaí
  hr: radiostanica, walkie-talkie, voki toki, radioveza
  hu: adóvevő, rádiókommunikáció
  it: ricetrasmittente, radio professionale, walkie talkie, radio ricetrasmittenti
  lt: radijo stotelė, racija, radijo ryšys
  lv: rācija, radiosakari
  mt: walkie-talkie
  nl: portofoon, mobilofoon, walkietalkie, radiocommunicatie
  pl: krótkofalówka, radiotelefon, walkie-talkie, krótkofalówek, łączność radiowa
  pt: walkie talkie, rádio portátil, radiocomunicações
  ro: stație de emisie-recepție, stații radio, walkie talkie, radiocomunicații
  sk: vysielačka, rádiostanica, vysielačiek
  sl: ročna radijska postaja, walkie-talkie, voki toki, radijske zveze
  sv: kommunikationsradio, walkie-talkie, komradio, radiokommunikation
  see: emergency radio, telecommunications
  see de: Betriebsfunk
  see el: CB
  see en: professional mobile radio
  see fr: radiocommunication professionnelle
  see mt: komunikazzjoni bir-radju
  see pl: radio CB
  see sv: jaktradio

antenna:
  bg: антена
  cs: anténa
  da: antenne
  de: Antenne
  el: κεραία
  en: antenna, ?aerial
  es: antena
  et: antenn
  fi: antenni, antennit
  fr: antenne
  ga: aeróg, aeróige, aeróga
  hr: antena
  hu: antenna, antennák
  it: antenna
  lt: antena
  lv: antena
  mt: antenna
  nl: antenne, antennes
  pl: antena
  pt: antena
  ro: antenă
  sk: anténa
  sl: antena
  sv: antenn
  see: mobile mast, radio spectrum, radio and television, radio transmitter, satellite dish, broadcast transmitter
  see et: raadiomast, raadiomasti
  see fi: radiomasto

radio transmitter:
  bg: радиопредавател
  cs: vysílač, rozhlasový vysílač
  da: radiosender
  de: Sendeanlage, ?Sender
  el: πομπός
  en: transmitter
  es: transmisor, emisor de radio
  et: saatja
  fi: lähetin, lähettimen
  fr: émetteur radio, émetteur
  ga: tarchuradóir, tarchuradóirí, tarchuradóra
  hr: odašiljač
  hu: adóállomás, műsorszóró adó
  it: trasmettitore, impianto radioelettrico
  lt: siųstuvas
  lv: raidītājs
  mt: trażmettitur
  nl: zendinstallatie, ?zender
  pl: nadajnik
  pt: transmissor, emissor de rádio
  ro: emițător, stație de emisie
  sk: vysielač
  sl: oddajnik
  sv: radiosändare
  see: antenna, radio and television, satellite dish, broadcast transmitter

address book:
  bg: адресна книга, списък с контакти
  cs: adresář kontaktů
  da: adressebog, kontaktliste
  de: Adressbuch, Kontaktliste
  el: βιβλίο διευθύνσεων, λίστα επαφών
  en: address book, contact list
  es: libreta de direcciones, lista de contactos, agenda de contactos
  et: aadressiraamat, kontaktiloend, aadressiraamatu
  fi: osoitekirja, yhteystietoluettelo
  fr: carnet d'adresses, liste de contacts, annuaire de contacts
  ga: leabhar seoltaí, liosta teagmhálaithe
  hr: adresar, popis kontakata
  hu: címlista, kapcsolati lista, névjegyek
  it: rubrica, elenco contatti, agenda contatti
  lt: adresų knyga, kontaktų sąrašas
  lv: adrešu grāmata, kontaktu saraksts
  mt: ktieb tal-indirizzi, lista ta' kuntatti
  nl: adresboek, contactenlijst
  pl: książka adresowa, lista kontaktów, książek adresowych
  pt: livro de endereços, lista de contactos, agenda de contactos
  ro: agendă de contacte, listă de contacte, agendă telefonică digitală, ?agendă
  sk: adresár kontaktov, zoznam kontaktov
  sl: imenik stikov, seznam stikov
  sv: adressbok, kontaktlista, adressböcker
  see: email, directory service, email address, contact details

email address:
  bg: имейл адрес
  cs: e-mailová adresa
  da: e-mailadresse, mailadresse
  de: E-Mail-Adresse, Mailadresse
  el: διεύθυνση email, ηλεκτρονική διεύθυνση
  en: email address
  es: dirección de correo
  et: e-posti aadress, meiliaadress
  fi: sähköpostiosoite
  fr: adresse e-mail
  ga: seoladh ríomhphoist
  hr: adresa e-pošte
  hu: e-mail-cím, e-mail-címek
  it: indirizzo email, indirizzo di posta
  lt: el. pašto adresas
  lv: e-pasta adrese
  mt: indirizz tal-email, indirizz elettroniku
  nl: e-mailadres, mailadres
  pl: adres e-mail
  pt: endereço de e-mail
  ro: adresă de e-mail, adresă mail
  sk: e-mailová adresa
  sl: e-poštni naslov
  sv: e-postadress, mejladress
  see: address book, email, contact details
  broader: contact details

contact details:
  bg: контакти, данни за контакт
  cs: kontakty, kontaktní údaje
  da: kontakter, kontaktoplysninger
  de: Kontakte, Kontaktdaten
  el: επαφές, στοιχεία επικοινωνίας
  en: ?contacts, contact details
  es: ?contactos, datos de contacto
  et: kontaktid, kontaktandmed
  fi: yhteystiedot, kontaktit
  fr: ?contacts, coordonnées de contact
  ga: sonraí teagmhála
  hr: kontakti, kontaktni podaci
  hu: kontaktok, elérhetőségek
  it: ?contatti, recapiti
  lt: kontaktai, kontaktinė informacija
  lv: kontakti, kontaktinformācija
  mt: dettalji ta' kuntatt
  nl: contacten, contactgegevens
  pl: kontakty, dane kontaktowe, dane teleadresowe
  pt: ?contactos, contatos, dados de contacto
  ro: ?contacte, date de contact
  sk: kontakt, kontaktné údaje
  sl: kontakti, kontaktni podatki
  sv: kontaktuppgifter, kontakter
  see: address book, contact form, email address, useful phone numbers

hotline:
  bg: гореща линия, информационен телефон, безплатен телефон
  cs: horká linka, infolinka, linka pomoci, telefon na podporu, horkých linek, infolinek
  da: hotline, telefonrådgivning, hjælpelinje
  de: Hotline, Infotelefon, Servicenummer, Servicehotline, Infohotline
  el: τηλεφωνική γραμμή βοήθειας, γραμμή επικοινωνίας, γραμμή εξυπηρέτησης
  en: hotline, information line, freephone, phone support
  es: línea de atención, teléfono de información, línea de ayuda, teléfono de atención, atención telefónica, línea gratuita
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
  sv: hjälplinje, telefonrådgivning, telefontjänst
  see: call centre, telephone number, counselling
  see bg: телефон за връзка
  see da: telefonlinje
  see el: τηλέφωνο επικοινωνίας
  see en: phone line
  see es: 900
  see sv: telefonlinje

web address:
  bg: уеб адрес, URL, адрес на сайт
  cs: webová adresa, URL, adresa stránky
  da: webadresse, URL, internetadresse
  de: Webadresse, Internetadresse, URL, Domainadresse
  el: διεύθυνση ιστοσελίδας, URL
  en: web address, URL, internet address, website address
  es: dirección web, URL, dirección de internet
  et: veebiaadress, URL
  fi: verkko-osoite, URL, nettiosoite, verkkosivun osoite
  fr: adresse web, URL, adresse internet
  ga: seoladh gréasáin, URL
  hr: web adresa, URL, adresa stranice
  hu: webcím, URL, internetcím, webcímek
  it: indirizzo web, URL, indirizzo internet
  lt: interneto adresas, URL
  lv: tīmekļa adrese, URL
  mt: indirizz tal-web, URL
  nl: webadres, URL, internetadres
  pl: adres internetowy, URL, adres strony
  pt: endereço web, URL, endereço de site, endereço de internet
  ro: adresă web, URL, adresă de internet, adrese web
  sk: webová adresa, URL, adresa stránky
  sl: spletni naslov, URL, naslov strani
  sv: webbadress, URL, internetadress
  see: website, domain name, hyperlink

hyperlink:
  bg: хипервръзка, линк
  cs: hypertextový odkaz, odkaz
  da: hyperlink, link
  de: Hyperlink, Link
  el: υπερσύνδεσμος, link, σύνδεσμος, λινκ
  en: hyperlink, ?link
  es: enlace web, hipervínculo, ?enlace, link
  et: hüperlink, link, lingid, veebilink
  fi: hyperlinkki, linkki, hyperlinkin
  fr: lien hypertexte, ?lien, lien web
  ga: hipearnasc, nasc, naisc
  hr: poveznica, hiperveza, link
  hu: hiperhivatkozás, linkek, link
  it: collegamento ipertestuale, ?link, ?collegamento
  lt: saitas, hipersaitas, nuoroda
  lv: hipersaite, saite, links, hipersaišu, saišu
  mt: ħolqa, link, links, ħoloq
  nl: hyperlink, link
  pl: hiperłącze, link
  pt: hiperligação, link, links
  ro: hyperlink, ?link, ?linkuri
  sk: hypertextový odkaz, odkaz na web
  sl: hiperpovezava, povezava do strani, link
  sv: hyperlänk, länk, webblänk
  see: web address

research network:
  bg: образователна мрежа, научноизследователска мрежа
  cs: akademická síť, národní výzkumná síť
  da: forskningsnet
  de: Wissenschaftsnetz, Forschungsnetz
  el: ακαδημαϊκό δίκτυο, ερευνητικό δίκτυο
  en: research network, academic network, NREN
  es: red académica, red de investigación
  et: teadusvõrk, haridusvõrk, teadusvõrgu, haridusvõrgu
  fi: tutkimusverkko, korkeakouluverkko
  fr: réseau de la recherche, réseau national de l'enseignement et de la recherche
  ga: líonra taighde, líonra acadúil
  hr: akademska mreža, istraživačka mreža
  hu: kutatói hálózat, akadémiai hálózat
  it: rete della ricerca, rete accademica
  lt: akademinis tinklas, mokslo ir studijų tinklas
  lv: akadēmiskais tīkls, pētniecības tīkls
  mt: network tar-riċerka, network akkademiku
  nl: onderzoeksnetwerk, academisch netwerk
  pl: sieć akademicka, sieć naukowa
  pt: rede académica, rede de investigação
  ro: rețea academică, rețea de cercetare
  sk: akademická sieť, výskumná sieť
  sl: akademsko omrežje, raziskovalno omrežje
  sv: forskningsnät, universitetsnätverk
  see: research infrastructure, university, computer network, eduroam
  see de: Forschungsverbund
  broader: computer network

eduroam:
  bg: eduroam
  cs: eduroam
  da: eduroam
  de: eduroam
  el: eduroam
  en: eduroam
  es: eduroam
  et: eduroam
  fi: eduroam
  fr: eduroam
  ga: eduroam
  hr: eduroam
  hu: eduroam
  it: eduroam
  lt: eduroam
  lv: eduroam
  mt: eduroam
  nl: eduroam
  pl: eduroam
  pt: eduroam
  ro: eduroam
  sk: eduroam
  sl: eduroam
  sv: eduroam
  see: research network

government network:
  bg: държавна мрежа, мрежа на администрацията
  cs: síť veřejné správy, vládní síť
  da: statens netværk, myndighedsnetværk
  de: Verwaltungsnetz, Behördennetz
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
  see cs: krajská síť
  see de: Netze des Bundes
  broader: computer network

community network:
  bg: общностна мрежа, свободна мрежа
  cs: komunitní síť
  da: lokalt bredbåndsfællesskab, fællesnet
  de: Bürgernetz, Gemeinschaftsnetz, freies Funknetz
  el: κοινοτικό δίκτυο, ασύρματο κοινοτικό δίκτυο
  en: community network, community broadband
  es: red comunitaria, red libre
  et: kogukonnavõrk, kogukonnavõrgu
  fi: kyläverkko, yhteisöverkko
  fr: réseau communautaire
  ga: líonra pobail
  hr: mreža zajednice
  hu: közösségi internethálózat
  it: rete comunitaria
  lt: bendruomenės tinklas
  lv: kopienas tīkls
  mt: network tal-komunità
  nl: buurtnetwerk
  pl: sieć obywatelska
  pt: rede comunitária
  ro: rețea comunitară
  sk: komunitná sieť
  sl: skupnostno omrežje
  sv: byanät, byalag för fiber
  see: public wifi, broadband, fibre optic, mesh network

mesh network:
  bg: mesh мрежа
  cs: mesh síť
  da: mesh-netværk
  de: Mesh-Netzwerk
  el: δίκτυο πλέγματος
  en: mesh network
  es: red en malla
  et: silmusvõrk
  fi: mesh-verkko
  fr: réseau maillé
  ga: mogall-líonra, mogall-líonraí
  hr: isprepletena mreža
  hu: mesh hálózat
  it: rete mesh
  lt: tinklinė topologija
  lv: režģtīkls
  mt: network mesh
  nl: mesh-netwerk
  pl: sieć kratowa, sieć mesh
  pt: rede em malha
  ro: rețea mesh
  sk: mesh sieť
  sl: zankasto omrežje
  sv: meshnät
  see: community network
  broader: computer network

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
  broader: subsidy

unified communications:
  bg: унифицирани комуникации
  cs: sjednocená komunikace
  da: unified communications
  de: Unified Communications, UCaaS
  el: ενοποιημένες επικοινωνίες
  en: unified communications, UCaaS
  es: comunicaciones unificadas
  et: ühtne side, ärisuhtluslahendus, ärisuhtluslahendused
  fi: yhtenäisviestintä, yritysviestintäratkaisu
  fr: communications unifiées, communication d'entreprise unifiée
  ga: cumarsáid aontaithe
  hr: objedinjene komunikacije
  hu: egységesített kommunikáció
  it: comunicazioni unificate, comunicazione unificata
  lt: suvienytosios komunikacijos
  lv: vienotā saziņa, vienotās komunikācijas
  mt: komunikazzjonijiet unifikati
  nl: unified communications, geïntegreerde communicatie
  pl: zunifikowana komunikacja, ujednolicona komunikacja
  pt: comunicações unificadas
  ro: comunicații unificate
  sk: zjednotená komunikácia
  sl: poenotene komunikacije, združene komunikacije
  sv: enhetlig kommunikation
  see: video conferencing, telephone system, instant messaging
  see bg: бизнес комуникация
  see cs: firemní komunikace
  see da: virksomhedskommunikation
  see de: Unternehmenskommunikation
  see el: επιχειρησιακή επικοινωνία
  see en: business communications
  see es: comunicaciones empresariales
  see hr: poslovna komunikacija
  see hu: vállalati kommunikáció
  see lt: verslo komunikacija
  see pt: comunicações empresariais
  see sk: firemná komunikácia
  see sv: företagskommunikation

smart building:
  bg: умна сграда, интелигентна сграда
  cs: inteligentní budova, chytrá budova
  da: smart bygning, intelligent bygning
  de: intelligentes Gebäude, Smart Building
  el: έξυπνο κτίριο, έξυπνα κτίρια
  en: smart building
  es: edificio smart, inmótica, edificio inteligente
  et: nutihoone, nutikas hoone
  fi: älykiinteistö, älyrakennus, älyrakennuksen
  fr: bâtiment intelligent
  ga: foirgneamh cliste
  hr: pametna zgrada
  hu: okosépület, okosépületek
  it: edificio smart, edificio intelligente
  lt: protingas pastatas, išmanusis pastatas
  lv: viedā ēka
  mt: bini intelliġenti
  nl: slim gebouw
  pl: inteligentny budynek, inteligentne budynki
  pt: edifício inteligente
  ro: clădire inteligentă
  sk: inteligentná budova
  sl: pametna stavba
  sv: smart byggnad, smarta byggnader
  see: building automation, facility management, sensor

smart street lighting:
  bg: умно улично осветление
  cs: chytré veřejné osvětlení
  da: intelligent gadebelysning
  de: intelligente Straßenbeleuchtung
  el: έξυπνος οδοφωτισμός
  en: smart street lighting
  es: alumbrado inteligente
  et: nutikas tänavavalgustus
  fi: älykäs katuvalaistus
  fr: éclairage public intelligent
  ga: soilsiú sráide cliste
  hr: pametna javna rasvjeta
  hu: okos közvilágítás
  it: illuminazione pubblica intelligente
  lt: išmanusis gatvių apšvietimas
  lv: viedais ielu apgaismojums
  mt: dawl intelliġenti fit-toroq
  nl: slimme straatverlichting
  pl: inteligentne oświetlenie uliczne
  pt: iluminação pública inteligente
  ro: iluminat public inteligent
  sk: inteligentné verejné osvetlenie
  sl: pametna javna razsvetljava
  sv: smart gatubelysning
  see: smart city, street lighting, Internet of Things, smart lighting, light sensor
  broader: street lighting

smart lighting:
  bg: интелигентно осветление
  cs: inteligentní osvětlení
  da: smart belysning
  de: smarte Beleuchtung
  el: έξυπνος φωτισμός
  en: smart lighting, connected lighting
  es: iluminación inteligente
  et: tark valgustus
  fi: älyvalaistus, älyvalaistuksen
  fr: éclairage connecté
  ga: soilsiú cliste
  hr: pametna rasvjeta
  hu: intelligens világítás
  it: illuminazione intelligente
  lt: išmanusis apšvietimas
  lv: viedais apgaismojums
  mt: dawl intelliġenti
  nl: slimme verlichting
  pl: inteligentne oświetlenie
  pt: iluminação inteligente
  ro: iluminat inteligent
  sk: inteligentné osvetlenie
  sl: pametna razsvetljava
  sv: smart belysning
  see: smart street lighting
  broader: lighting

number portability:
  bg: преносимост на номера
  cs: přenos telefonního čísla, přenositelnost čísla
  da: nummerportabilitet, flytning af telefonnummer, nummerportering
  de: Rufnummernmitnahme, Rufnummernportierung
  el: φορητότητα αριθμού
  en: number portability, keep phone number
  es: portabilidad numérica, portabilidad del número
  et: numbri liikuvus, numbri kaasavõtmine
  fi: numeronsiirto, numeron siirrettävyys, numeronsiirron
  fr: portabilité du numéro, conservation du numéro
  ga: iniomparthacht uimhreacha
  hr: prijenos telefonskog broja, prenosivost broja, prijenos broja
  hu: számhordozás, számhordozhatóság
  it: portabilità del numero
  lt: numerio perkėlimas, numerio išlaikymas
  lv: numura saglabāšana, numura pārcelšana
  mt: portabbiltà tan-numru
  nl: nummerbehoud, nummerportering
  pl: przeniesienie numeru, przenoszenie numerów, przenieść numer
  pt: portabilidade do número
  ro: portabilitatea numerelor, portarea numărului
  sk: prenos telefónneho čísla, prenositeľnosť čísla
  sl: prenosljivost številk, prenos telefonske številke
  sv: nummerportabilitet, flytta telefonnummer
  see: telephone number, telecom operator
  see bg: смяна на оператор
  see cs: změna operátora
  see en: switch operator
  see hr: promjena operatera
  see it: cambio operatore
  see pl: zmiana operatora
  see sk: zmena operátora
  see sl: zamenjava operaterja

time server:
  bg: сървър за точно време
  cs: časový server
  da: tidsserver
  de: Zeitserver
  el: διακομιστής χρόνου
  en: time server
  es: servidor de tiempo
  et: ajaserver
  fi: aikapalvelin, aikapalvelimen
  fr: serveur de temps
  ga: freastalaí ama
  hr: poslužitelj točnog vremena
  hu: időszerver
  it: server di tempo
  lt: laiko serveris
  lv: laika serveris
  mt: server tal-ħin
  nl: tijdserver
  pl: serwer czasu
  pt: servidor de tempo
  ro: server de timp
  sk: časový server
  sl: časovni strežnik
  sv: tidsserver
  see: network protocol, computer network, NTP, time synchronisation

NTP:
  bg: NTP
  cs: NTP
  da: NTP
  de: NTP
  el: NTP
  en: NTP
  es: NTP
  et: NTP
  fi: NTP
  fr: NTP
  ga: NTP
  hr: NTP
  hu: NTP
  it: NTP
  lt: NTP
  lv: NTP
  mt: NTP
  nl: NTP
  pl: NTP
  pt: NTP
  ro: NTP
  sk: NTP
  sl: NTP
  sv: NTP
  see: time server, time synchronisation
  broader: network protocol

time synchronisation:
  bg: синхронизация на времето
  cs: synchronizace času
  da: tidssynkronisering
  de: Zeitsynchronisation
  el: συγχρονισμός ώρας
  en: time synchronisation
  es: sincronización horaria
  et: aja sünkroonimine
  fi: ajan synkronointi
  fr: synchronisation horaire
  ga: sioncrónú ama
  hr: sinkronizacija vremena
  hu: időszinkronizálás
  it: sincronizzazione oraria
  lt: laiko sinchronizavimas
  lv: laika sinhronizācija
  mt: sinkronizzazzjoni tal-ħin
  nl: tijdsynchronisatie
  pl: synchronizacja czasu
  pt: sincronização horária
  ro: sincronizarea timpului
  sk: synchronizácia času
  sl: sinhronizacija časa
  sv: tidssynkronisering
  see: time server, NTP

internet television:
  bg: интернет телевизия, IPTV, телевизия през интернет
  cs: internetová televize, IPTV, televize přes internet
  da: internet-tv, IPTV
  de: Internetfernsehen, IPTV
  el: διαδικτυακή τηλεόραση, IPTV
  en: internet television, IPTV
  es: televisión por internet, IPTV
  et: internetitelevisioon, IPTV
  fi: netti-tv, IPTV
  fr: télévision par internet, IPTV
  ga: teilifís idirlín, IPTV
  hr: internetska televizija, IPTV, televizija preko interneta
  hu: internetes televízió, IPTV
  it: televisione via internet, IPTV
  lt: interneto televizija, IPTV
  lv: interneta televīzija, IPTV
  mt: televiżjoni bl-internet, IPTV
  nl: internettelevisie, IPTV
  pl: telewizja internetowa, IPTV, telewizja przez internet
  pt: televisão por internet, IPTV
  ro: televiziune prin internet, IPTV
  sk: internetová televízia, IPTV, televízia cez internet
  sl: internetna televizija, IPTV, televizija prek interneta
  sv: internet-tv, IPTV
  see: streaming service, radio and television, broadband, smart TV
  broader: television

smart TV:
  bg: smart TV, смарт телевизор
  cs: smart TV, chytrá televize
  da: smart-tv
  de: Smart-TV
  el: έξυπνη τηλεόραση
  en: smart TV
  es: televisor inteligente
  et: nutiteler
  fi: älytelevisio
  fr: télévision connectée
  ga: teilifís chliste
  hr: smart TV, pametni televizor
  hu: okostévé
  it: smart TV
  lt: išmanusis televizorius
  lv: viedtelevizors
  mt: smart TV
  nl: smart-tv
  pl: smart TV, telewizor smart
  pt: televisor inteligente
  ro: televizor inteligent
  sk: smart TV, inteligentný televízor
  sl: smart TV, pametni televizor
  sv: smart-tv
  see: internet television

voicemail:
  bg: гласова поща, телефонен секретар
  cs: hlasová schránka, záznamník, hlasových schránek
  da: telefonsvarer, voicemail
  de: Anrufbeantworter, Mailbox, Voicemail
  el: τηλεφωνητής, φωνητικό ταχυδρομείο
  en: voicemail, answering machine, voice mail, answerphone
  es: buzón de voz, contestador automático, contestador
  et: kõnepost, automaatvastaja, kõneposti
  fi: puhelinvastaaja, vastaaja
  fr: messagerie vocale, répondeur, boîte vocale
  ga: glórphost, gléas freagartha
  hr: govorna pošta, telefonska sekretarica
  hu: hangposta, üzenetrögzítő
  it: segreteria telefonica, casella vocale, ?segreteria
  lt: balso paštas, autoatsakiklis
  lv: balss pasts, automātiskais atbildētājs
  mt: voicemail, answering machine
  nl: voicemail, antwoordapparaat
  pl: poczta głosowa, automatyczna sekretarka
  pt: correio de voz, atendedor de chamadas, voice mail
  ro: mesagerie vocală, robot telefonic, căsuță vocală
  sk: hlasová schránka, odkazovač, hlasových schránok
  sl: glasovna pošta, telefonski odzivnik
  sv: röstbrevlåda, telefonsvarare
  see: telephone, telephone system
  see en: voice message
  see es: mensaje de voz
  see it: messaggio vocale
  see pt: gravador de chamadas
  see ro: mesaj vocal

smart speaker:
  bg: умен високоговорител, интелигентна тонколона
  cs: chytrý reproduktor
  da: smarthøjttaler
  de: smarter Lautsprecher, Smart Speaker
  el: έξυπνο ηχείο
  en: smart speaker
  es: altavoz inteligente, altavoces inteligentes
  et: nutikõlar
  fi: älykaiutin, älykaiuttimen
  fr: enceinte connectée, haut-parleur intelligent
  ga: callaire cliste
  hr: pametni zvučnik
  hu: okoshangszóró
  it: altoparlante intelligente, smart speaker, cassa intelligente, casse smart
  lt: išmanioji kolonėlė
  lv: viedais skaļrunis
  mt: speaker intelliġenti
  nl: slimme luidspreker, slimme speaker
  pl: inteligentny głośnik
  pt: coluna inteligente, altifalante inteligente
  ro: boxă inteligentă
  sk: inteligentný reproduktor
  sl: pametni zvočnik
  sv: smart högtalare
  see: smart home, virtual assistant
  see en: Alexa
  see es: Alexa
  see fr: Alexa
  see it: Alexa
  see pt: Alexa
  see ro: Alexa
  broader: smart home

payment terminal:
  bg: платежен терминал, POS терминал
  cs: platební terminál
  da: betalingsterminal, kortterminal, dankortterminal
  de: Kartenterminal, Bezahlterminal, EC-Terminal
  el: τερματικό πληρωμών, τερματικό POS, τερματικό κάρτας, μηχάνημα κάρτας
  en: payment terminal, card terminal, card machine
  es: datáfono, terminal de pago
  et: makseterminal, makseterminalid, kaardimakse terminal
  fi: maksupääte, korttipääte
  fr: terminal de paiement, TPE bancaire, lecteur CB
  ga: teirminéal íocaíochta
  hr: platni terminal, POS uređaj
  hu: bankkártya-terminál, POS-terminál, kártyaterminál
  it: terminale di pagamento, terminale POS, POS bancario
  lt: mokėjimo terminalas, kortelių terminalas, POS terminalas
  lv: maksājumu terminālis, karšu terminālis, POS terminālis
  mt: terminal tal-ħlas, POS terminal
  nl: betaalterminal, pinautomaat, betaalautomaat, pinapparaat, Bancontact-terminal
  pl: terminal płatniczy
  pt: terminal de pagamento, TPA, terminal multibanco, maquininha de cartão
  ro: terminal de plată, POS bancar, terminale POS
  sk: platobný terminál
  sl: plačilni terminal, POS terminal
  sv: betalterminal, kortterminal, kortmaskin
  see: payment, point of sale, card reader, payment card
  broader: card reader
  see bg: терминал
  see cs: terminál
  see es: TPV virtual
  see hr: terminal
  see pl: terminal, płatność kartą
  see sk: terminál
  see sl: terminal

card reader:
  bg: четец на карти
  cs: čtečka karet
  da: kortlæser
  de: Kartenlesegerät, Kartenleser
  el: αναγνώστης καρτών
  en: card reader
  es: lector de tarjetas
  et: kaardilugeja
  fi: kortinlukija
  fr: lecteur de carte
  ga: léitheoir cártaí
  hr: čitač kartica
  hu: kártyaolvasó
  it: lettore di carte
  lt: kortelių skaitytuvas
  lv: karšu lasītājs
  mt: card reader
  nl: kaartlezer
  pl: czytnik kart
  pt: leitor de cartões
  ro: cititor de carduri, cititor de card
  sk: čítačka kariet
  sl: čitalnik kartic
  sv: kortläsare
  see: payment terminal

remote control:
  bg: дистанционно управление
  cs: dálkové ovládání, ?ovladač, dálkový ovladač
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
  pt: controlo remoto, telecomando, comando à distância, ?comando
  ro: comandă la distanță, telecomandă, telecomenzi
  sk: diaľkové ovládanie, diaľkový ovládač, ?ovládač
  sl: daljinsko upravljanje, daljinski upravljalnik, daljinec, daljinca
  sv: fjärrstyrning, fjärrkontroll, fjärrstyra
  see: IoT device, automation

network planning:
  bg: планиране на мрежи
  cs: plánování sítí
  da: netværksplanlægning
  de: Netzwerkplanung, Netzplanung
  el: σχεδιασμός δικτύου
  en: network planning, network design
  es: planificación de redes
  et: võrgu planeerimine
  fi: tietoliikenneverkon suunnittelu
  fr: planification de réseau
  ga: pleanáil líonra
  hr: planiranje mreže
  hu: hálózattervezés
  it: pianificazione di rete, progettazione di reti
  lt: tinklo planavimas
  lv: tīkla plānošana
  mt: ippjanar tan-network
  nl: netwerkplanning
  pl: planowanie sieci
  pt: planeamento de redes
  ro: planificarea rețelei, proiectarea rețelei
  sk: plánovanie siete
  sl: načrtovanje omrežja
  sv: nätverksplanering
  see: telecom infrastructure, computer network, network rollout

network rollout:
  bg: изграждане на мрежи
  cs: výstavba sítí
  da: netudbygning
  de: Netzwerkausbau
  el: ανάπτυξη δικτύου
  en: network rollout
  es: despliegue de redes
  et: võrgu ehitus
  fi: verkon rakentaminen
  fr: déploiement de réseau
  ga: imscaradh líonra
  hr: izgradnja mreže
  hu: hálózatépítés
  it: realizzazione della rete
  lt: tinklų plėtra
  lv: tīkla izbūve
  mt: introduzzjoni tan-network
  nl: netwerkaanleg
  pl: budowa sieci
  pt: implantação de redes
  ro: implementarea rețelei
  sk: výstavba siete
  sl: gradnja omrežja
  sv: nätutbyggnad
  see: network planning, broadband coverage

internet censorship:
  bg: цензура в интернет
  cs: cenzura internetu, blokování internetu
  da: internetcensur, blokering af internettet
  de: Internetzensur, Netzsperre, Internetsperre
  el: λογοκρισία διαδικτύου, αποκλεισμός διαδικτύου
  en: internet censorship, website blocking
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
  see bg: спиране на интернет
  see en: internet shutdown
  broader: censorship

registered electronic delivery:
  bg: електронно връчване, система за сигурно електронно връчване
  cs: datová schránka, datové schránky, datovka, datových schránek
  da: digital post
  de: elektronische Zustellung, elektronisches Postfach, eIDAS-Einschreiben
  el: ηλεκτρονική επίδοση, θυρίδα πολίτη
  en: registered electronic delivery, registered email, electronic registered mail, registered mail online, certified email
  es: notificación electrónica, correo electrónico certificado, dirección electrónica habilitada, carta certificada digital, notificaciones electrónicas
  et: ametlik e-postkast, elektrooniline kättetoimetamine
  fi: sähköinen tiedoksianto
  fr: lettre recommandée électronique, envoi recommandé électronique, LRE, recommandé en ligne, recommandé électronique
  ga: seachadadh leictreonach cláraithe
  hr: elektronička dostava, korisnički pretinac, e-dostava
  hu: elektronikus kézbesítés
  it: posta elettronica certificata, PEC, domicilio digitale, posta certificata, raccomandata online, indirizzo PEC
  lt: elektroninis pristatymas, e. pristatymas
  lv: e-adrese, oficiālā elektroniskā adrese
  mt: kunsinna elettronika rreġistrata
  nl: aangetekende e-mail, digitale berichtenbox, elektronische aangetekende bezorging
  pl: e-Doręczenia, doręczenie elektroniczne
  pt: notificação eletrónica, morada única digital, correio registado eletrónico, carta registada online
  ro: livrare electronică înregistrată, comunicare electronică certificată, scrisoare recomandată online, poștă certificată
  sk: elektronická schránka, elektronické doručovanie, elektronických schránok
  sl: e-vročanje, varni elektronski predal
  sv: digital brevlåda, elektronisk delgivning
  see: email, e-government, secure messaging
  see bg: ССЕВ
  see cs: ISDS
  see da: e-Boks
  see de: De-Mail
  see es: burofax, burofax online
  see fi: Suomi.fi-viestit
  see hr: KP pretinac
  see hu: ügyfélkapu tárhely, cégkapu
  see pl: ePUAP, skrzynka ePUAP
  see pt: Via CTT
  see sk: eDesk, schránka na slovensko.sk
  see sv: Mina meddelanden
  broader: trust service

top-level domain:
  bg: домейн от първо ниво
  cs: doména nejvyššího řádu
  da: topdomæne, topniveaudomæne
  de: Top-Level-Domain, Domainendung
  el: τομέας ανώτατου επιπέδου, κατάληξη domain
  en: top-level domain, TLD
  es: dominio de nivel superior
  et: tippdomeen, tipptaseme domeen
  fi: ylätason verkkotunnus
  fr: domaine de premier niveau, extension de domaine
  ga: fearann barrleibhéil
  hr: vršna domena
  hu: legfelső szintű domain, domainvégződés
  it: dominio di primo livello, estensione di dominio
  lt: aukščiausiojo lygio domenas
  lv: augstākā līmeņa domēns
  mt: dominju tal-ogħla livell
  nl: topleveldomein, domeinextensie
  pl: domena najwyższego poziomu
  pt: domínio de topo, extensão de domínio
  ro: domeniu de nivel superior, extensie de domeniu
  sk: doména najvyššej úrovne
  sl: vrhnja domena
  sv: toppdomän, toppnivådomän
  see: domain name, DNS
  see bg: домейн .eu
  see cs: doména .eu
  see de: Länderdomain
  see en: country-code domain
  see es: dominio territorial
  see fi: aluetunnus, aluetunnuksen
  see hr: nacionalna domena
  see pl: domena krajowa
  broader: domain name

quantum communication:
  bg: квантова комуникация
  cs: kvantová komunikace
  da: kvantekommunikation
  de: Quantenkommunikation
  el: κβαντική επικοινωνία
  en: quantum communication
  es: comunicación cuántica
  et: kvantside
  fi: kvanttiviestintä
  fr: communication quantique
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
  see: quantum computing, encryption, quantum key distribution

quantum key distribution:
  bg: разпределение на квантови ключове, QKD, квантова криптография
  cs: kvantová distribuce klíčů, QKD, kvantová kryptografie
  da: QKD
  de: Quantenschlüsselaustausch, QKD, Quantenkryptographie
  el: QKD, κβαντική κρυπτογραφία
  en: QKD, quantum cryptography, quantum key distribution
  es: distribución cuántica de claves, QKD, criptografía cuántica
  et: QKD
  fi: QKD, kvanttisalaus, kvanttisalauksen
  fr: distribution quantique de clés, QKD, cryptographie quantique
  ga: QKD
  hr: QKD, kvantna kriptografija
  hu: QKD, kvantumkriptográfia, kvantumkriptográfiai
  it: QKD, crittografia quantistica, distribuzione quantistica delle chiavi
  lt: QKD, kvantinė kriptografija
  lv: QKD, kvantu kriptogrāfija
  mt: QKD
  nl: QKD, kwantumsleuteldistributie
  pl: QKD, kryptografia kwantowa, kwantowa dystrybucja klucza
  pt: QKD, criptografia quântica, distribuição quântica de chaves
  ro: QKD, criptografie cuantică
  sk: QKD, kvantová kryptografia
  sl: QKD, kvantna kriptografija
  sv: QKD
  see: quantum communication, encryption, post-quantum cryptography
  broader: quantum communication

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
  broader: telephone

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
  broader: satellite communication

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
  broader: sensor

vibration sensor:
  bg: сензор за вибрации
  cs: snímač vibrací
  da: vibrationssensor
  de: Vibrationssensor, Schwingungssensor
  el: αισθητήρας δονήσεων
  en: vibration sensor
  es: sensor de vibración
  et: vibratsiooniandur
  fi: tärinäanturi
  fr: capteur de vibrations
  ga: braiteoir creatha
  hr: senzor vibracija
  hu: rezgésérzékelő
  it: sensore di vibrazione
  lt: vibracijos jutiklis
  lv: vibrācijas sensors
  mt: sensur tal-vibrazzjoni
  nl: trillingssensor
  pl: czujnik drgań
  pt: sensor de vibração
  ro: senzor de vibrații
  sk: senzor vibrácií
  sl: senzor vibracij
  sv: vibrationssensor, vibrationssensorer
  see: sensor, condition monitoring, predictive maintenance, pressure sensor, accelerometer
  broader: sensor
  see cs: akcelerometr
  see el: επιταχυνσιόμετρο
  see fi: kiihtyvyysanturi
  see hr: akcelerometar
  see hu: gyorsulásmérő
  see pt: acelerómetro
  see sv: accelerometer

pressure sensor:
  bg: сензор за налягане
  cs: tlakové čidlo, tlakových čidel
  da: tryksensor
  de: Drucksensor
  el: αισθητήρας πίεσης
  en: pressure sensor
  es: sensor de presión
  et: rõhuandur
  fi: paineanturi
  fr: capteur de pression
  ga: braiteoir brú
  hr: senzor tlaka
  hu: nyomásérzékelő
  it: sensore di pressione
  lt: slėgio jutiklis
  lv: spiediena sensors
  mt: sensur tal-pressjoni
  nl: druksensor
  pl: czujnik ciśnienia
  pt: sensor de pressão
  ro: senzor de presiune
  sk: snímač tlaku
  sl: senzor tlaka
  sv: trycksensor, trycksensorer
  see: vibration sensor, sensor
  broader: sensor

flow meter:
  bg: разходомер
  cs: průtokoměr
  da: flowmåler
  de: Durchflussmesser
  el: ροόμετρο
  en: flow meter, flow sensor
  es: caudalímetro
  et: vooluhulgamõõtur
  fi: virtausmittari
  fr: débitmètre
  ga: méadar sreafa
  hr: mjerač protoka
  hu: áramlásmérő
  it: flussometro, misuratore di portata
  lt: srauto matuoklis, debitmatis, debitmačio
  lv: plūsmas mērītājs
  mt: meter tal-fluss
  nl: debietmeter
  pl: przepływomierz
  pt: caudalímetro
  ro: debitmetru
  sk: prietokomer
  sl: merilnik pretoka
  sv: flödesmätare
  see: sensor, water consumption, leak detector
  broader: sensor

leak detector:
  bg: сензор за теч
  cs: detektor úniku vody
  da: lækagesensor
  de: Leckagesensor, Wassermelder
  el: ανιχνευτής διαρροής
  en: leak detector
  es: detector de fugas
  et: lekkeandur
  fi: vuotoanturi
  fr: détecteur de fuite
  ga: braiteoir sceite
  hr: detektor curenja
  hu: szivárgásérzékelő
  it: rilevatore di perdite
  lt: nuotėkio jutiklis
  lv: noplūdes sensors
  mt: ditekter tat-tnixxija
  nl: leksensor, lekdetectie
  pl: czujnik wycieku, czujnik zalania
  pt: detetor de fugas
  ro: detector de scurgeri
  sk: detektor úniku vody
  sl: senzor puščanja
  sv: läckagesensor, läckagedetektor, läckagesensorer
  see: flow meter, sensor
  broader: sensor

distance sensor:
  bg: сензор за разстояние
  cs: senzor vzdálenosti
  da: afstandssensor
  de: Abstandssensor
  el: αισθητήρας απόστασης
  en: distance sensor
  es: sensor de distancia
  et: kaugusandur
  fi: etäisyysanturi
  fr: capteur de distance
  ga: braiteoir achair
  hr: senzor udaljenosti
  hu: távolságérzékelő
  it: sensore di distanza
  lt: atstumo jutiklis
  lv: attāluma sensors
  mt: sensur tad-distanza
  nl: afstandssensor
  pl: czujnik odległości
  pt: sensor de distância
  ro: senzor de distanță
  sk: snímač vzdialenosti
  sl: senzor razdalje
  sv: avståndssensor, avståndssensorer
  see: sensor, laser scanning, autonomous driving, radar sensor
  see en: lidar sensor, ultrasonic sensor
  see es: sensor lidar
  see fr: capteur lidar
  see ga: braiteoir lidar
  see it: sensore lidar
  see lt: lidaras
  see lv: lidars
  see mt: sensur lidar
  see nl: lidarsensor
  see pt: sensor lidar
  see ro: senzor lidar
  see sl: lidarski senzor
  see sv: lidarsensor, lidarsensorer
  broader: sensor

radar sensor:
  bg: радарен сензор
  cs: radarový senzor
  da: radarsensor
  de: Radarsensor
  el: αισθητήρας ραντάρ
  en: radar sensor
  es: sensor de radar
  et: radarandur
  fi: tutka-anturi
  fr: capteur radar
  ga: braiteoir radair
  hr: radarski senzor
  hu: radarérzékelő
  it: sensore radar
  lt: radarinis jutiklis
  lv: radara sensors
  mt: sensur tar-radar
  nl: radarsensor
  pl: czujnik radarowy
  pt: sensor de radar
  ro: senzor radar
  sk: radarový senzor
  sl: radarski senzor
  sv: radarsensor, radarsensorer
  see: distance sensor, sensor
  broader: sensor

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
  broader: sensor

Bluetooth beacon:
  bg: Bluetooth маяк, iBeacon
  cs: Bluetooth maják, iBeacon
  da: beacon, iBeacon
  de: Beacon, iBeacon
  el: beacon, iBeacon
  en: Bluetooth beacon, iBeacon
  es: baliza Bluetooth, iBeacon
  et: Bluetooth-majakas, iBeacon
  fi: Bluetooth-majakka, iBeacon
  fr: balise Bluetooth, iBeacon
  ga: rabhchán Bluetooth, iBeacon
  hr: Bluetooth odašiljač, iBeacon
  hu: Bluetooth-jeladó, iBeacon
  it: beacon Bluetooth, iBeacon
  lt: Bluetooth švyturėlis, iBeacon
  lv: Bluetooth bāka, iBeacon
  mt: beacon, iBeacon
  nl: bluetoothbeacon, iBeacon
  pl: beacon, nadajnik Bluetooth, iBeacon
  pt: baliza Bluetooth, iBeacon
  ro: baliză Bluetooth, iBeacon
  sk: Bluetooth maják, iBeacon
  sl: oddajnik Bluetooth, iBeacon
  sv: Bluetooth-fyr, iBeacon
  see: indoor positioning, Bluetooth, NFC
  see de: Funkbake
  see el: ραδιοφάρος
  see en: radio beacon
  see et: raadiomajakas
  see ga: rabhchán raidió
  see sv: radiofyr
  broader: Bluetooth

smart lock:
  bg: умна брава, интелигентна ключалка
  cs: chytrý zámek, elektronický zámek
  da: smart lås, elektronisk lås
  de: smartes Türschloss, elektronisches Schloss, smartes Schloss
  el: έξυπνη κλειδαριά, ηλεκτρονική κλειδαριά
  en: smart lock, electronic lock
  es: cerradura inteligente, cerradura electrónica
  et: nutilukk, elektrooniline lukk, nutiluku
  fi: älylukko, sähkölukko
  fr: serrure connectée, serrure électronique
  ga: glas cliste, glas leictreonach
  hr: pametna brava, elektronička brava
  hu: okoszár, elektronikus zár
  it: serratura intelligente, serratura elettronica
  lt: išmanioji spyna, elektroninė spyna
  lv: viedā slēdzene, elektroniskā slēdzene
  mt: serratura intelliġenti
  nl: slim slot, elektronisch slot, slimme sloten
  pl: inteligentny zamek, zamek elektroniczny, smart lock
  pt: fechadura inteligente, fechadura eletrónica
  ro: încuietoare inteligentă, yală electronică
  sk: inteligentný zámok, elektronický zámok, smart zámok
  sl: pametna ključavnica, elektronska ključavnica
  sv: smart lås, elektroniskt lås
  see: door access system, smart home
  see bg: брава с код
  see cs: zámek na kód
  see da: kodelås, dørlås
  see de: Türschloss
  see fi: ovikoodi
  see hr: brava na šifru
  see hu: kódzár
  see pl: zamek na kod
  see sk: zámok na kód
  see sl: ključavnica na kodo
  see sv: kodlås
  broader: door access system

citizen sensing:
  bg: граждански измервания
  cs: občanské měření, senzory občanů
  da: borgermålinger, borgersensorer
  de: Bürgermessnetz, Messen durch Bürger
  el: μετρήσεις από πολίτες
  en: citizen sensing, community sensors
  es: medición ciudadana
  et: kogukonnaandurid
  fi: kansalaismittaus, kansalaismittauksen
  fr: mesure citoyenne, capteurs citoyens
  ga: braiteadh saoránach
  hr: građanska mjerenja
  hu: közösségi mérés
  it: misurazioni dei cittadini
  lt: piliečių matavimai
  lv: iedzīvotāju mērījumi, kopienas sensori
  mt: kejl miċ-ċittadini
  nl: burgermetingen, meten door burgers
  pl: pomiary obywatelskie
  pt: medições de cidadãos
  ro: măsurători ale cetățenilor
  sk: občianske merania, senzory občanov
  sl: meritve občanov
  sv: medborgarmätningar
  see: sensor network, citizen participation, air quality, crowdsourced data
  see et: ühisloome andmed
  see fi: joukkoistettu data
  see ga: sonraí sluafhoinsithe
  see hr: podaci iz mnoštva
  see hu: közösségi adatgyűjtés
  see lt: sutelktiniai duomenys
  see pt: dados colaborativos
  see ro: date colaborative
  see sl: množično zbrani podatki
  see sv: gräsrotsdata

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
  broader: IT monitoring

contact form:
  bg: форма за контакт
  cs: kontaktní formulář
  da: kontaktformular
  de: Kontaktformular
  el: φόρμα επικοινωνίας
  en: contact form
  es: formulario de contacto
  et: kontaktivorm
  fi: yhteydenottolomake, yhteydenottopyyntö, yhteydenottopyynnön
  fr: formulaire de contact
  ga: foirm theagmhála
  hr: kontakt obrazac, obrazac za kontakt
  hu: kapcsolatfelvételi űrlap
  it: modulo di contatto, modulo contatti
  lt: kontaktų forma, užklausos forma
  lv: kontaktforma, saziņas veidlapa
  mt: formola ta' kuntatt
  nl: contactformulier
  pl: formularz kontaktowy
  pt: formulário de contacto
  ro: formular de contact
  sk: kontaktný formulár
  sl: kontaktni obrazec
  sv: kontaktformulär
  see: online form, website, contact details
  see bg: пишете ни
  see cs: kontaktujte nás
  see da: kontakt os
  see de: Kontakt aufnehmen
  see el: επικοινωνία
  see et: kontakt
  see fi: ota yhteyttä, yhteydenotto
  see ga: teagmháil, teagmhála
  see hr: pišite nam
  see lt: susisiekti
  see lv: sazināties, saziņa
  see mt: kuntatt, ikkuntattja, ikkuntattjana
  see nl: contact opnemen
  see pl: formularz zgłoszeniowy, napisz do nas
  see sk: kontaktujte nás
  see sl: pišite nam
  see sv: kontakta oss
  broader: online form

phone repair:
  bg: ремонт на телефони, сервиз за телефони, сервиз GSM
  cs: oprava telefonů, servis mobilů, oprava mobilu, servis telefonů
  da: mobilreparation, telefonreparation, reparere telefon, reparere mobil
  de: Handyreparatur, Smartphone-Reparatur, Handy reparieren
  el: επισκευή κινητών, service κινητών
  en: phone repair, smartphone repair, repair phone, fix phone
  es: reparación de móviles, reparar móvil, arreglar móvil
  et: telefoniremont, telefonide parandus, mobiili remont, telefoniremondi
  fi: puhelinkorjaus, puhelinhuolto, puhelimen korjaus, kännykän korjaus, puhelinkorjauksen, puhelinhuollon
  fr: réparation de téléphone, réparation smartphone
  ga: deisiú fón, deisiú fóin
  hr: popravak mobitela, servis mobitela, servis telefona, popravak telefona
  hu: telefonjavítás, mobilszerviz, telefonszerviz, mobiltelefon javítás
  it: riparazione cellulari, riparare cellulare
  lt: telefonų remontas, telefonų taisymas
  lv: telefonu remonts, tālruņu remonts
  mt: tiswija tal-mowbajl, tiswija ta' mobile, phone repair
  nl: telefoonreparatie, telefoon repareren
  pl: naprawa telefonów, serwis telefonów, serwis GSM
  pt: reparação de telemóveis, arranjar telemóvel, reparar telemóvel, conserto de celular
  ro: reparații telefoane, service telefoane, reparații telefon, service GSM, reparații GSM
  sk: oprava mobilov, servis mobilov, oprava telefónu
  sl: popravilo telefonov, servis mobilnih telefonov, servis telefona
  sv: mobilreparation, telefonreparation, laga mobil, laga telefon
  see: smartphone, repair
  see bg: счупен екран, смяна на дисплей
  see cs: rozbitý displej, výměna displeje
  see da: skærmskift
  see de: Displayreparatur
  see el: επισκευή iPhone
  see en: refurbished phone, broken screen, cracked screen
  see es: móvil reacondicionado, pantalla rota
  see et: ekraani vahetus
  see fi: näytön vaihto
  see fr: téléphone reconditionné, écran cassé, smartphone reconditionné
  see ga: fón briste
  see hr: razbijen ekran, zamjena ekrana
  see hu: kijelzőcsere, kijelzőcserék
  see it: telefono ricondizionato, schermo rotto, riparazione iPhone, cellulari ricondizionati
  see lt: telefono ekrano keitimas, iPhone remontas
  see lv: ekrāna maiņa, iPhone remonts
  see nl: refurbished telefoon, scherm repareren
  see pl: wymiana szybki, zbity ekran
  see pt: telemóvel recondicionado, ecrã partido
  see ro: schimbare ecran, ecran spart
  see sk: rozbitý displej, výmena displeja
  see sl: razbit zaslon, menjava zaslona
  see sv: skärmbyte
  broader: repair

interactive voice response:
  bg: гласово меню
  cs: hlasový automat, IVR
  da: telefonmenu, IVR
  de: Sprachdialogsystem, IVR
  el: φωνητικό μενού, IVR
  en: interactive voice response, IVR
  es: respuesta de voz interactiva, IVR
  et: kõnemenüü, IVR
  fi: puhelunohjaus, IVR, puhelunohjauksen
  fr: serveur vocal interactif, SVI
  ga: freagra gutha idirghníomhach
  hr: interaktivni govorni automat, IVR
  hu: telefonos menürendszer, IVR
  it: risponditore automatico, IVR
  lt: balso meniu, IVR
  lv: balss izvēlne, IVR
  mt: IVR
  nl: keuzemenu telefoon, IVR
  pl: zapowiedzi głosowe, IVR
  pt: atendimento automático, IVR
  ro: răspuns vocal interactiv, IVR
  sk: hlasový automat, IVR
  sl: glasovni odzivnik, IVR
  sv: röstmeny, IVR
  see: call centre, telephone system, call recording
  see en: call routing

call recording:
  bg: запис на разговори
  cs: nahrávání hovorů
  da: optagelse af samtaler
  de: Anrufaufzeichnung
  el: καταγραφή κλήσεων
  en: call recording
  es: grabación de llamadas
  et: kõnede salvestamine, kõnede salvestamise
  fi: puheluiden nauhoitus
  fr: enregistrement des appels
  ga: taifeadadh glaonna
  hr: snimanje poziva
  hu: hívásrögzítés
  it: registrazione chiamate
  lt: pokalbių įrašymas
  lv: zvanu ierakstīšana
  mt: reġistrazzjoni tat-telefonati
  nl: gespreksopname
  pl: nagrywanie rozmów
  pt: gravação de chamadas
  ro: înregistrarea apelurilor
  sk: nahrávanie hovorov
  sl: snemanje klicev
  sv: samtalsinspelning
  see: interactive voice response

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
  broader: public wifi

mobile router:
  bg: мобилен рутер, преносим Wi-Fi
  cs: mobilní router, mobilní hotspot
  da: mobil router
  de: mobiler Router, mobiler Hotspot
  el: φορητό router, φορητό hotspot
  en: mobile router, mobile hotspot, 4G router, mobile wifi, pocket wifi, MiFi
  es: router portátil, punto de acceso móvil, wifi portátil, MiFi, router 4G
  et: mobiilne ruuter, mobiilne leviala
  fi: mobiilireititin, mobiilireitittimen
  fr: routeur mobile, box 4G, routeur 4G
  ga: ródaire móibíleach
  hr: mobilni usmjerivač, mobilna pristupna točka
  hu: mobilrouter, hordozható wifi
  it: router portatile, hotspot mobile, saponetta wifi, modem portatile
  lt: nešiojamasis maršrutizatorius, mobilusis prieigos taškas
  lv: mobilais rūteris, mobilais tīklājs
  mt: router mobbli, hotspot mobbli
  nl: mobiele router, mifi-router, mobiele hotspot
  pl: router mobilny, hotspot mobilny
  pt: router portátil, hotspot móvel, router 4G
  ro: router portabil, hotspot mobil, modem portabil
  sk: mobilný router, mobilný hotspot
  sl: prenosni usmerjevalnik, mobilna dostopna točka
  sv: mobil router
  see: mobile tariff, router, 5G, mobile data
  broader: router
  see de: Surfstick
  see en: tethering
  see fr: partage de connexion, clé 4G, clé 5G
  see it: chiavetta internet
  see pl: modem USB
  see pt: internet portátil, pen de internet
  see ro: stick internet, internet portabil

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
  broader: waste container

IoT SIM card:
  bg: SIM карта за устройства, M2M SIM
  cs: SIM karta pro zařízení, M2M SIM
  da: IoT-SIM, M2M-SIM
  de: IoT-SIM-Karte, M2M-SIM
  el: κάρτα SIM για συσκευές, M2M SIM
  en: IoT SIM card, M2M SIM
  es: SIM para IoT, SIM M2M
  et: IoT SIM-kaart, M2M SIM
  fi: IoT-liittymä, M2M-liittymä
  fr: carte SIM IoT, SIM M2M
  ga: cárta SIM IoT
  hr: IoT SIM kartica, M2M SIM
  hu: IoT SIM-kártya, M2M SIM
  it: SIM IoT, SIM M2M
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
  see en: IoT connectivity
  see es: conectividad IoT
  see fr: connectivité IoT
  see ga: nascacht IoT
  see it: connettività IoT
  broader: SIM card

smart plug:
  bg: умен контакт
  cs: chytrá zásuvka, chytrých zásuvek
  da: smart stikkontakt, smart plug
  de: smarte Steckdose, Smart Plug, Funksteckdose
  el: έξυπνη πρίζα
  en: smart plug, smart socket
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
  see bg: умен ключ
  see cs: chytrý vypínač
  see en: smart switch
  broader: smart home

intercom:
  bg: домофон, видеодомофон
  cs: domovní telefon, videotelefon, zvonek s kamerou, domácí telefon
  da: dørtelefon, videodørtelefon
  de: Gegensprechanlage, Türsprechanlage, Videotürklingel, Sprechanlage
  el: θυροτηλέφωνο, θυροτηλεόραση
  en: intercom, door phone, video doorbell, entry phone, video intercom
  es: portero automático, videoportero, telefonillo, interfono
  et: fonolukk, uksetelefon, fonoluku
  fi: ovipuhelin, ovisummeri, kamerasummeri, ovipuhelimen
  fr: interphone, visiophone
  ga: idirchum, fón dorais
  hr: portafon, videoportafon, interfon, parlafon
  hu: kaputelefon, videokaputelefon, házi telefon
  it: citofono, videocitofono, citofoni, videocitofoni
  lt: telefonspynė, domofonas
  lv: namrunis, domofons
  mt: intercom
  nl: intercom, deurtelefoon, videodeurbel, parlofoon, videofoon
  pl: domofon, wideodomofon
  pt: intercomunicador, videoporteiro, porteiro eletrónico, interfone
  ro: interfon, videointerfon, interfoane, videointerfoane
  sk: domový telefón, videovrátnik, interkom
  sl: domofon, videodomofon
  sv: porttelefon, videodörrklocka
  see: door access system, smart home, doorbell
  see fr: digicode

doorbell:
  bg: звънец, звънци
  cs: zvonek, domovní zvonek, zvonku
  da: dørklokke, ringeklokke
  de: Klingel, Türklingel
  el: κουδούνι
  en: doorbell
  es: timbre de puerta
  et: uksekell, uksekelli
  fi: ovikello
  fr: sonnette
  ga: cloigín dorais
  hr: zvono
  hu: csengő, ajtócsengő
  it: campanello
  lt: durų skambutis
  lv: durvju zvans
  mt: ċempila
  nl: deurbel
  pl: dzwonek do drzwi
  pt: campainha
  ro: sonerie
  sk: zvonček
  sl: zvonec, hišni zvonec, zvonca
  sv: ringklocka, dörrklocka
  see: intercom

network slicing:
  bg: нарязване на мрежата, мрежови слоеве 5G
  cs: síťové řezy, network slicing
  da: netværksslicing, network slicing
  de: Network Slicing, Netzscheiben
  el: τεμαχισμός δικτύου, network slicing
  en: network slicing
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
  see en: Open RAN

email forwarding:
  bg: пренасочване на имейли
  cs: přesměrování e-mailů
  da: videresendelse af e-mail
  de: E-Mail-Weiterleitung
  el: προώθηση email
  en: email forwarding
  es: reenvío de correo
  et: e-kirjade edasisuunamine, e-kirjade edasisuunamise
  fi: sähköpostin edelleenlähetys, sähköpostialiaksen
  fr: redirection d'e-mails
  ga: seoladh ríomhphoist ar aghaidh
  hr: preusmjeravanje e-pošte
  hu: e-mail-átirányítás
  it: inoltro email
  lt: el. laiškų persiuntimas
  lv: e-pasta pārsūtīšana
  mt: rinvju tal-emails
  nl: e-mail doorsturen
  pl: przekierowanie poczty
  pt: reencaminhamento de e-mail
  ro: redirecționare e-mail
  sk: presmerovanie e-mailov
  sl: preusmerjanje e-pošte
  sv: vidarebefordran av e-post
  see: email hosting, email, email alias
  see bg: имейл псевдоним
  see cs: e-mailový alias
  see da: mailalias
  see en: out-of-office reply
  see et: e-posti alias
  see fi: sähköpostialias
  see hr: alias e-pošte
  see ro: alias de e-mail
  see sk: e-mailový alias
  see sv: e-postalias
