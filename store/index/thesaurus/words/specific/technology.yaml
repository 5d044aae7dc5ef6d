# Narrower concepts of computing, networks, security and data. See ../../compile.c.

sworn translation:
  de: beglaubigte Übersetzung
  en: sworn translation, certified translation
  es: traducción jurada
  fr: traduction assermentée
  it: traduzione giurata
  nl: beëdigde vertaling
  pl: tłumaczenie przysięgłe
  pt: tradução certificada
  ro: traduceri legalizate
  see: translation
  broader: translation

voice control:
  de: Sprachsteuerung
  en: voice control
  es: comandos de voz, control por voz
  fr: commande vocale
  hu: hangvezérlés
  it: comandi vocali
  nl: spraakbesturing, spraakgestuurd
  pl: sterowanie głosem
  pt: comandos de voz
  ro: comandă vocală
  sv: röststyrning
  see: speech recognition
  broader: speech recognition

information extraction:
  de: Informationsextraktion
  en: information extraction
  es: extracción de información
  fr: extraction d'information
  it: estrazione delle informazioni
  nl: informatie-extractie
  pl: ekstrakcja informacji
  see: text mining
  broader: text mining

vector search:
  bg: векторно търсене
  cs: vektorové vyhledávání
  da: vektorsøgning
  de: Vektorsuche
  el: διανυσματική αναζήτηση
  en: vector search
  es: búsqueda vectorial
  et: vektorotsing
  fi: vektorihaku
  fr: recherche vectorielle
  ga: cuardach veicteora
  hr: vektorsko pretraživanje
  hu: vektoros keresés
  it: ricerca vettoriale
  lt: vektorinė paieška
  lv: vektoru meklēšana
  nl: vectorzoeken, vectorzoekmachine
  pl: wyszukiwanie wektorowe
  pt: pesquisa vetorial
  ro: căutare vectorială
  sk: vektorové vyhľadávanie
  sl: vektorsko iskanje
  sv: vektorsökning
  see: semantic search, vector database
  broader: semantic search

thesaurus:
  de: Thesaurus
  en: thesaurus
  es: tesauro
  fr: thésaurus
  it: thesaurus, tesauro
  nl: thesaurus
  pl: tezaurus
  see: controlled vocabulary, dictionary
  broader: controlled vocabulary

rule engine:
  de: Regelmaschine
  en: rule engine, rules engine
  es: motor de reglas
  fr: moteur de règles
  it: motore di regole
  nl: regelengine
  pl: silnik reguł
  see: expert system

outlier:
  de: Ausreißer
  en: outliers
  es: valores atípicos
  fr: valeurs aberrantes
  it: valori anomali
  nl: uitschieters
  pl: wartości odstające
  pt: valores atípicos
  see: anomaly detection

social network analysis:
  cs: analýza sociálních sítí
  de: soziale Netzwerkanalyse
  el: ανάλυση κοινωνικών δικτύων
  en: social network analysis
  es: análisis de redes sociales
  fr: analyse des réseaux sociaux
  hr: analiza društvenih mreža
  it: analisi delle reti sociali
  nl: sociale netwerkanalyse
  pl: analiza sieci społecznych
  pt: análise de redes sociais
  ro: analiza rețelelor sociale
  sk: analýza sociálnych sietí
  see: graph analysis
  broader: graph analysis

algorithm register:
  de: Algorithmenregister
  en: algorithm register
  es: registro de algoritmos
  fr: registre des algorithmes
  it: registro degli algoritmi
  nl: algoritmeregister
  pl: rejestr algorytmów
  see: algorithm

operations research:
  de: Operations Research
  en: operations research
  es: investigación operativa
  fr: recherche opérationnelle
  it: ricerca operativa
  nl: operationeel onderzoek
  pl: badania operacyjne
  see: optimisation

test data:
  bg: тестови данни
  cs: testovací data
  de: Testdaten
  el: δοκιμαστικά δεδομένα
  en: test data
  es: datos de prueba
  et: testandmed
  fi: testidata
  fr: données de test
  ga: sonraí tástála
  hr: testni podaci
  hu: tesztadatok
  it: dati di prova
  lt: bandomieji duomenys
  lv: testa dati
  mt: data tal-ittestjar
  nl: testdata, testgegevens
  pl: dane testowe
  pt: dados de teste
  ro: date de test
  sk: testovacie údaje
  sl: testni podatki
  sv: testdata
  see: synthetic data, sample data

algorithmic bias:
  de: algorithmische Verzerrung
  en: algorithmic bias
  es: sesgo algorítmico
  fr: biais algorithmiques
  it: pregiudizi algoritmici
  nl: algoritmische vooringenomenheid
  pl: stronniczość algorytmów
  see: AI ethics, trustworthy AI
  broader: AI ethics

customer segmentation:
  bg: сегментиране на клиенти
  cs: segmentace zákazníků
  de: Kundensegmentierung
  en: customer segmentation
  es: segmentación de clientes
  fr: segmentation client
  hr: segmentacija kupaca
  it: segmentazione dei clienti
  nl: klantsegmentatie
  pl: segmentacja klientów
  pt: segmentação de clientes
  sk: segmentácia zákazníkov
  sl: segmentacija strank
  see: customer analysis
  broader: customer analysis

customer loyalty:
  de: Kundenbindung
  en: customer loyalty
  es: fidelización
  fr: fidélisation, fidélité client
  it: fidelizzazione
  nl: klantenbinding
  pl: lojalność klientów
  see: customer analysis

model deployment:
  bg: внедряване на модели
  cs: nasazení modelu
  de: Modellbereitstellung
  en: model deployment
  es: despliegue de modelos
  fr: déploiement de modèles
  it: distribuzione dei modelli
  nl: modelimplementatie
  pl: wdrażanie modeli
  pt: implantação de modelos
  sk: nasadenie modelu
  see: MLOps
  broader: MLOps

sign language interpreter:
  cs: tlumočník znakového jazyka
  de: Gebärdendolmetscher, Gebärdensprachdolmetscher
  en: sign language interpreter, sign interpreter
  es: intérprete de signos
  fr: interprète LSF
  hr: tumač znakovnog jezika
  hu: jeltolmács
  it: interprete LIS
  nl: gebarentolk
  pl: tłumacz migowy
  sk: tlmočník posunkového jazyka
  sl: tolmač znakovnega jezika
  see: interpreting, sign language
  broader: interpreting

copywriting:
  cs: copywriting
  de: Werbetexte
  en: copywriting
  es: redacción publicitaria
  fr: rédaction web
  hr: copywriting
  it: copywriting
  nl: copywriting
  pl: copywriting
  sk: copywriting
  sl: copywriting
  see: text generation

IT governance:
  de: IT-Governance
  en: IT governance
  es: gobierno de TI
  fr: gouvernance informatique
  it: governance IT
  nl: IT-governance
  pl: ład informatyczny
  see: governance
  broader: governance

net promoter score:
  bg: NPS
  cs: NPS
  da: NPS
  de: NPS
  en: net promoter score, NPS
  es: NPS
  fi: NPS
  fr: NPS
  hr: NPS
  hu: NPS
  it: NPS
  nl: NPS
  pl: NPS
  pt: NPS
  ro: NPS
  sk: NPS
  sl: NPS
  see: customer satisfaction
  broader: customer satisfaction

PEGI:
  bg: PEGI
  cs: PEGI
  de: PEGI
  en: PEGI
  es: PEGI
  fr: PEGI
  hr: PEGI
  it: PEGI
  nl: PEGI
  pl: PEGI
  pt: PEGI
  ro: PEGI
  sk: PEGI
  sl: PEGI
  see: age rating
  broader: age rating

shared hosting:
  bg: споделен хостинг
  cs: sdílený hosting
  de: Shared Hosting
  en: shared hosting
  es: hosting compartido, alojamiento compartido
  fr: hébergement mutualisé
  hr: dijeljeni hosting
  hu: osztott tárhely
  it: hosting condiviso
  nl: gedeelde hosting
  pl: hosting współdzielony
  pt: alojamento partilhado
  ro: găzduire partajată
  sk: zdieľaný hosting
  sl: deljeno gostovanje
  see: web hosting
  broader: web hosting

managed hosting:
  cs: spravovaný hosting
  de: Managed Hosting
  en: managed hosting
  es: hosting gestionado
  fr: hébergement infogéré, infogérance d'hébergement
  it: hosting gestito
  nl: managed hosting
  pl: hosting zarządzany
  pt: alojamento gerido
  ro: găzduire administrată
  see: hosting, managed service
  broader: hosting

workstation:
  bg: работна станция
  cs: pracovní stanice
  de: Workstation
  en: workstation
  es: estación de trabajo
  fi: työasema
  fr: station de travail
  hr: radna stanica
  hu: munkaállomás
  it: workstation
  nl: werkstation
  pl: stacja robocza
  pt: estação de trabalho
  see: computer
  broader: computer

web agency:
  de: Webagentur, Internetagentur
  en: web agency
  es: agencia web
  fi: digitoimisto
  fr: agence web
  it: web agency
  nl: internetbureau
  pl: agencja interaktywna
  ro: agenție web
  sv: webbyrå
  see: web design

test automation:
  da: testautomatisering
  de: Testautomatisierung
  en: test automation, automated testing
  es: automatización de pruebas
  fi: testiautomaatio
  fr: tests automatisés
  hu: tesztautomatizálás
  it: test automatici
  nl: testautomatisering
  pl: testy automatyczne
  pt: testes automáticos
  ro: testare automată
  sv: testautomatisering
  see: software testing
  broader: software testing

unit test:
  de: Unit-Test, Modultest
  en: unit tests
  es: pruebas unitarias
  fr: tests unitaires
  it: test unitari
  nl: unittest
  pl: testy jednostkowe
  see: software testing
  broader: software testing

developer tools:
  cs: vývojářské nástroje
  de: Entwicklerwerkzeuge
  en: developer tools
  es: herramientas de desarrollo
  fi: kehitystyökalut
  fr: outils de développement
  hr: razvojni alati
  hu: fejlesztői eszközök
  it: strumenti di sviluppo
  lv: izstrādes rīki
  nl: ontwikkeltools
  pl: narzędzia programistyczne, narzędzia deweloperskie
  sk: vývojové nástroje
  sl: razvojna orodja
  sv: utvecklingsverktyg
  see: development environment

code editor:
  da: kodeeditor
  de: Code-Editor
  en: code editor
  es: editor de código
  fi: koodieditori
  fr: éditeur de code
  hu: kódszerkesztő
  it: editor di codice
  nl: code-editor
  pl: edytor kodu
  sv: kodredigerare
  see: development environment
  broader: development environment

DevSecOps:
  de: DevSecOps
  en: DevSecOps
  es: DevSecOps
  fr: DevSecOps
  it: DevSecOps
  nl: DevSecOps
  pl: DevSecOps
  pt: devsecops
  see: DevOps, application security
  broader: DevOps

tutorial:
  de: Tutorial
  en: tutorial
  es: tutorial
  fr: tutoriel
  it: tutorial
  nl: tutorial
  pl: samouczek
  pt: tutorial
  ro: tutorial
  see: technical documentation

fault tolerance:
  bg: отказоустойчивост
  de: Fehlertoleranz, Ausfallsicherheit
  en: fault tolerance
  es: tolerancia a fallos
  fi: vikasietoisuus
  fr: tolérance aux pannes
  it: tolleranza ai guasti
  lt: atsparumas gedimams
  nl: fouttolerantie
  pl: odporność na awarie
  see: availability, resilience

configuration management:
  da: konfigurationsstyring
  de: Konfigurationsmanagement
  en: configuration management
  es: gestión de la configuración
  fi: konfiguraationhallinta
  fr: gestion de configuration
  hu: konfigurációkezelés
  it: gestione della configurazione
  nl: configuratiebeheer
  pl: zarządzanie konfiguracją
  sv: konfigurationshantering
  see: IT automation
  broader: IT automation

integration platform:
  da: integrationsplatform
  de: Integrationsplattform, iPaaS
  en: integration platform, iPaaS
  es: plataforma de integración
  fi: integraatioalusta
  fr: plateforme d'intégration
  it: piattaforma di integrazione
  lv: integrācijas platforma
  nl: integratieplatform
  pl: platforma integracyjna
  pt: plataforma de integração
  sv: integrationsplattform
  see: system integration
  broader: system integration

RabbitMQ:
  de: RabbitMQ
  el: RabbitMQ
  en: RabbitMQ
  es: RabbitMQ
  fr: RabbitMQ
  it: RabbitMQ
  nl: RabbitMQ
  pl: RabbitMQ
  see: message broker
  broader: message broker

grid computing:
  de: Grid-Computing
  en: grid computing
  es: computación en malla
  fr: grille de calcul, grid computing
  it: grid computing
  nl: grid computing
  pl: przetwarzanie gridowe
  see: distributed computing
  broader: distributed computing

fog computing:
  de: Fog-Computing
  en: fog computing
  es: computación en la niebla
  fr: informatique en brouillard
  it: fog computing
  nl: fog computing
  pl: mgła obliczeniowa
  see: edge computing

server location:
  de: Serverstandort
  en: server location
  es: ubicación de los servidores
  et: serveri asukoht
  fi: palvelinsijainti
  fr: localisation des serveurs
  it: ubicazione dei server
  nl: serverlocatie
  pl: lokalizacja serwerów
  see: data residency, cloud region

Citrix:
  da: Citrix
  de: Citrix
  en: Citrix
  es: Citrix
  fi: Citrix
  fr: Citrix
  hu: Citrix
  it: Citrix
  nl: Citrix
  pl: Citrix
  pt: Citrix
  ro: Citrix
  sv: Citrix
  see: virtual desktop
  broader: virtual desktop

Trello:
  bg: Trello
  cs: Trello
  da: Trello
  de: Trello
  en: Trello
  es: Trello
  fi: Trello
  fr: Trello
  hr: Trello
  hu: Trello
  it: Trello
  nl: Trello
  pl: Trello
  pt: Trello
  ro: Trello
  sk: Trello
  sl: Trello
  sv: Trello
  see: project management
  broader: project management

kanban:
  da: kanban
  de: Kanban
  en: kanban
  es: kanban
  fi: kanban
  fr: kanban
  hu: kanban
  it: kanban
  nl: kanban
  pl: kanban
  sv: kanban
  see: project management

Google Calendar:
  da: Google Kalender
  de: Google Kalender
  en: Google Calendar
  es: Google Calendar
  fr: Google Agenda
  it: Google Calendar
  nl: Google Calendar
  pl: kalendarz Google
  pt: Google Calendar
  ro: Google Calendar
  sv: Google Kalender
  see: digital calendar
  broader: digital calendar

Google Forms:
  da: Google Forms
  de: Google Forms
  en: Google Forms
  es: Google Forms
  fi: Google Forms
  fr: Google Forms
  it: Google Forms
  nl: Google Forms
  pl: Formularze Google
  pt: Google Forms
  ro: Google Forms
  sv: Google Forms
  see: online form
  broader: online form

Photoshop:
  de: Photoshop
  en: Photoshop
  es: Photoshop
  fr: Photoshop
  it: Photoshop
  nl: Photoshop
  pl: Photoshop
  see: photo editing, image processing, graphic design
  broader: photo editing

marketing automation:
  de: Marketing-Automation
  en: marketing automation
  es: automatización de marketing
  fi: markkinoinnin automaatio
  fr: automatisation du marketing
  hu: marketing automatizáció
  it: marketing automation
  nl: marketingautomatisering
  pl: automatyzacja marketingu
  see: marketing software
  broader: marketing software

extranet:
  de: Extranet
  en: extranet
  es: extranet
  fi: ekstranet
  fr: extranet
  hr: ekstranet
  it: extranet
  nl: extranet
  pl: ekstranet
  pt: extranet
  ro: extranet
  sk: extranet
  see: web portal

licence management:
  da: licensstyring
  de: Lizenzverwaltung, Lizenzmanagement
  en: licence management, license management
  es: gestión de licencias
  fi: lisenssinhallinta
  fr: gestion des licences
  hu: licenckezelés
  it: gestione delle licenze
  nl: licentiebeheer
  pl: zarządzanie licencjami
  pt: gestão de licenças
  sv: licenshantering
  see: software licence

licence key:
  bg: лицензен ключ
  cs: licenční klíč
  da: licensnøgle
  de: Lizenzschlüssel
  en: licence key, license key
  es: clave de licencia
  et: litsentsivõti
  fi: lisenssiavain
  fr: clé de licence
  hr: licencni ključ
  hu: licenckulcs
  it: chiave di licenza
  lt: licencijos raktas
  lv: licences atslēga
  nl: licentiesleutel, licentiecode
  pl: klucz licencyjny
  pt: chave de licença
  sk: licenčný kľúč
  sl: licenčni ključ
  sv: licensnyckel
  see: software licence

rendering:
  da: rendering
  de: Rendering
  en: rendering
  es: renderizado
  fr: rendu 3D
  it: rendering
  nl: rendering
  pl: renderowanie
  sv: rendering
  see: video editing

transcoding:
  de: Transkodierung
  en: transcoding
  es: transcodificación
  fr: transcodage
  it: transcodifica
  nl: transcodering
  pl: transkodowanie
  see: video streaming, video editing

web3:
  de: Web3
  en: web3
  es: web3
  fr: web3
  it: web3
  nl: web3
  pl: web3
  pt: web3
  ro: web3
  see: blockchain

media literacy:
  de: Medienkompetenz
  en: media literacy
  es: alfabetización mediática
  fr: éducation aux médias
  it: alfabetizzazione mediatica
  nl: mediawijsheid
  pl: edukacja medialna
  see: digital skills

COBOL:
  de: COBOL
  en: COBOL
  es: COBOL
  fr: COBOL
  it: COBOL
  nl: COBOL
  pl: COBOL
  see: programming language, legacy system
  broader: programming language

application modernisation:
  de: Anwendungsmodernisierung
  en: application modernisation, modernisation of applications
  es: modernización de aplicaciones
  fr: modernisation des applications
  it: modernizzazione applicativa
  nl: applicatiemodernisering
  pl: modernizacja aplikacji
  see: legacy system

screen reader:
  da: skærmlæser
  de: Screenreader
  en: screen reader
  es: lector de pantalla
  fi: ruudunlukija
  fr: lecteur d'écran
  hu: képernyőolvasó
  it: lettore di schermo
  nl: schermlezer
  pl: czytnik ekranu
  sv: skärmläsare
  see: digital accessibility

cPanel:
  da: cPanel
  de: cPanel
  en: cPanel
  es: cPanel
  fi: cPanel
  fr: cPanel
  hu: cPanel
  it: cPanel
  nl: cPanel
  pl: cPanel
  pt: cPanel
  ro: cPanel
  sv: cPanel
  see: admin panel
  broader: admin panel

Plesk:
  da: Plesk
  de: Plesk
  en: Plesk
  es: Plesk
  fi: Plesk
  fr: Plesk
  hu: Plesk
  it: Plesk
  nl: Plesk
  pl: Plesk
  pt: Plesk
  ro: Plesk
  sv: Plesk
  see: admin panel
  broader: admin panel

Wix:
  bg: Wix
  cs: Wix
  da: Wix
  de: Wix
  el: Wix
  en: Wix
  es: Wix
  et: Wix
  fi: Wix
  fr: Wix
  hr: Wix
  hu: Wix
  it: Wix
  lt: Wix
  lv: Wix
  nl: Wix
  pl: Wix
  pt: Wix
  ro: Wix
  sk: Wix
  sl: Wix
  sv: Wix
  see: website builder
  broader: website builder

SonarQube:
  de: SonarQube
  en: SonarQube
  es: SonarQube
  fr: SonarQube
  it: SonarQube
  nl: SonarQube
  pl: SonarQube
  see: static code analysis, code review
  broader: static code analysis

scientific computing:
  de: wissenschaftliches Rechnen
  en: scientific computing
  es: computación científica
  et: teadusarvutused
  fi: tieteellinen laskenta
  fr: calcul scientifique
  hu: tudományos számítás
  it: calcolo scientifico
  lt: moksliniai skaičiavimai
  lv: zinātniskā skaitļošana
  nl: wetenschappelijk rekenen
  pl: obliczenia naukowe
  pt: computação científica
  ro: calcul științific
  see: high-performance computing, scientific software

hybrid work:
  da: hybridarbejde
  de: hybrides Arbeiten
  en: hybrid work
  es: trabajo híbrido
  fi: hybridityö
  fr: travail hybride
  hu: hibrid munkavégzés
  it: lavoro ibrido
  nl: hybride werken
  pl: praca hybrydowa
  sv: hybridarbete
  see: remote work

reverse proxy:
  cs: reverzní proxy
  da: reverse proxy
  de: Reverse Proxy
  en: reverse proxy
  es: proxy inverso
  fr: proxy inverse
  hu: fordított proxy
  it: reverse proxy
  nl: reverse proxy
  pl: odwrotne proxy
  pt: proxy inverso
  ro: proxy invers
  sk: reverzné proxy
  sv: omvänd proxy
  see: proxy server
  broader: proxy server

static IP address:
  de: feste IP, statische IP
  en: static IP, fixed IP
  es: IP fija
  fr: IP fixe, adresse IP fixe
  it: IP statico
  nl: vast IP-adres
  pl: stałe IP
  pt: IP fixo
  ro: IP static, IP fix
  see: IP address
  broader: IP address

SMS gateway:
  de: SMS-Gateway
  en: SMS gateway
  es: pasarela SMS
  fr: passerelle SMS
  it: gateway SMS
  nl: sms-gateway
  pl: bramka SMS
  see: text message
  broader: text message

SIP:
  de: SIP
  en: SIP
  es: SIP
  fr: SIP
  it: SIP
  nl: SIP
  pl: SIP
  pt: SIP
  see: internet telephony
  broader: internet telephony

webmail:
  de: Webmail
  en: webmail
  es: correo web, webmail
  fr: webmail
  it: webmail
  nl: webmail
  pl: webmail
  see: email
  broader: email

Telegram:
  de: Telegram
  en: Telegram
  es: Telegram
  fr: Telegram
  it: Telegram
  nl: Telegram
  pl: Telegram
  pt: Telegram
  ro: Telegram
  see: instant messaging
  broader: instant messaging

online community:
  de: Online-Community
  en: online community
  es: comunidad online
  fr: communauté en ligne
  it: comunità online
  nl: online gemeenschap
  pl: społeczność internetowa
  see: online forum

virtual private cloud:
  de: VPC
  en: virtual private cloud, VPC
  es: nube privada virtual, VPC
  fr: cloud privé virtuel, VPC
  it: cloud privato virtuale, VPC
  nl: VPC
  pl: wirtualna chmura prywatna, VPC
  see: virtual network, software-defined networking
  broader: virtual network

Sigfox:
  de: Sigfox
  en: Sigfox
  es: Sigfox
  fr: Sigfox
  it: Sigfox
  nl: Sigfox
  pl: Sigfox
  see: LPWAN, LoRaWAN
  broader: LPWAN

single-board computer:
  de: Einplatinencomputer
  en: single-board computer
  es: ordenador monoplaca
  fr: nano-ordinateur
  it: computer a scheda singola
  nl: singleboardcomputer
  pl: komputer jednopłytkowy
  see: microcontroller

accelerometer:
  de: Beschleunigungssensor
  en: accelerometer
  es: acelerómetro
  fr: accéléromètre
  it: accelerometro
  nl: versnellingsmeter
  pl: akcelerometr
  see: sensor, vibration sensor
  broader: sensor

parking sensor:
  cs: parkovací senzor
  de: Parksensor
  en: parking sensor
  es: sensor de aparcamiento
  et: parkimisandur
  fr: capteur de stationnement
  it: sensore di parcheggio
  nl: parkeersensor
  pl: czujnik parkowania
  see: sensor, traffic sensor
  broader: sensor

crowdsourced data:
  de: Crowdsourcing-Daten
  en: crowdsourced data
  es: datos colaborativos
  fr: données participatives
  it: dati partecipativi
  nl: crowdsourced data
  pl: dane społecznościowe
  see: citizen sensing

email alias:
  de: E-Mail-Alias
  en: email alias
  es: alias de correo
  fr: alias d'e-mail
  hu: e-mail-alias
  it: alias email
  nl: e-mailalias
  pl: alias e-mail
  see: email forwarding

smishing:
  cs: podvodná SMS
  da: smishing
  de: Smishing
  en: smishing, fake SMS
  es: SMS falso, smishing
  fr: SMS frauduleux
  hr: lažni SMS
  it: smishing, SMS truffa
  nl: smishing
  pl: fałszywy SMS
  pt: SMS falso, smishing
  ro: SMS fals
  sk: podvodná SMS
  sl: lažni SMS
  sv: bluff-sms
  see: phishing
  broader: phishing

fake shop:
  bg: фалшив магазин
  cs: podvodný e-shop
  da: falsk webshop
  de: Fake-Shop, Fakeshop
  en: fake shop
  es: tienda falsa
  fi: valeverkkokauppa
  fr: faux site marchand
  hr: lažni webshop
  hu: kamu webshop
  it: negozio online falso
  nl: nepwebshop
  pl: fałszywy sklep
  sk: falošný e-shop
  sv: bluffbutik
  see: online fraud
  broader: online fraud

ethical hacker:
  da: etisk hacker
  de: ethischer Hacker
  en: ethical hacker, ethical hacking
  es: hacker ético
  fr: hacker éthique
  hu: etikus hacker
  it: ethical hacker, hacker etico
  nl: ethisch hacker
  pl: etyczny haker
  see: penetration test, hacker

red teaming:
  de: Red Teaming, Angriffssimulation
  en: red teaming, red team, attack simulation
  es: red team, simulación de ataques
  fr: red team, simulation d'attaque
  it: red team, simulazione di attacco
  nl: red teaming, aanvalssimulatie
  pl: red teaming, symulacja ataku
  see: penetration test
  broader: penetration test

threat detection:
  de: Bedrohungserkennung
  en: threat detection
  es: detección de amenazas
  fr: détection des menaces
  it: rilevamento delle minacce
  nl: dreigingsdetectie
  pl: wykrywanie zagrożeń
  see: security monitoring, intrusion detection
  broader: security monitoring

managed detection and response:
  de: ?MDR
  en: managed detection and response, ?MDR
  es: ?MDR
  fr: ?MDR
  it: ?MDR
  nl: ?MDR
  pl: ?MDR
  see: security monitoring
  broader: security monitoring

operational resilience:
  bg: оперативна устойчивост
  de: operationale Resilienz
  en: operational resilience
  es: resiliencia operativa
  fr: résilience opérationnelle
  hr: operativna otpornost
  it: resilienza operativa
  lt: veiklos atsparumas
  nl: operationele weerbaarheid
  pl: odporność operacyjna
  pt: resiliência operacional
  see: resilience
  broader: resilience

cyber warfare:
  de: Cyberkrieg
  en: cyber warfare
  es: ciberguerra
  fr: cyberguerre
  it: guerra cibernetica
  nl: cyberoorlog
  pl: cyberwojna
  see: cyber defence

reCAPTCHA:
  de: reCAPTCHA
  en: reCAPTCHA
  es: reCAPTCHA
  fr: reCAPTCHA
  it: reCAPTCHA
  nl: reCAPTCHA
  pl: reCAPTCHA
  see: CAPTCHA, bot protection
  broader: CAPTCHA

storage area network:
  de: Speichernetzwerk
  en: storage area network
  es: red de área de almacenamiento
  fr: réseau de stockage
  it: storage area network
  nl: opslagnetwerk
  pl: sieć pamięci masowej
  see: network storage
  broader: network storage

Synology:
  da: Synology
  de: Synology
  en: Synology
  es: Synology
  fi: Synology
  fr: Synology
  hu: Synology
  it: Synology
  nl: Synology
  pl: Synology
  pt: Synology
  ro: Synology
  sv: Synology
  see: network storage
  broader: network storage

LTO:
  cs: LTO
  da: LTO
  de: LTO
  el: LTO
  en: LTO
  es: LTO
  et: LTO
  fr: LTO
  hr: LTO
  it: LTO
  lt: LTO
  lv: LTO
  nl: LTO
  pl: LTO
  pt: LTO
  ro: LTO
  sk: LTO
  sl: LTO
  see: tape storage
  broader: tape storage

disk array:
  bg: дисков масив
  cs: diskové pole
  da: diskarray
  de: Disk-Array, Festplattenverbund
  el: συστοιχία δίσκων
  en: disk array
  es: cabina de discos
  et: kettamassiiv
  fr: baie de disques
  hu: lemeztömb
  it: array di dischi
  lv: disku masīvs
  nl: schijfarray
  pl: macierz dyskowa
  sk: diskové pole
  sl: diskovno polje
  sv: diskarray
  see: data storage, hard disk
  broader: data storage

WeTransfer:
  bg: WeTransfer
  da: WeTransfer
  de: WeTransfer
  el: WeTransfer
  en: WeTransfer
  es: WeTransfer
  et: WeTransfer
  fi: WeTransfer
  fr: WeTransfer
  hr: WeTransfer
  hu: WeTransfer
  it: WeTransfer
  lt: WeTransfer
  lv: WeTransfer
  nl: WeTransfer
  pl: WeTransfer
  pt: WeTransfer
  ro: WeTransfer
  sl: WeTransfer
  sv: WeTransfer
  see: file transfer
  broader: file transfer

SQL Server:
  de: SQL Server
  en: SQL Server
  es: SQL Server
  fr: SQL Server
  it: SQL Server
  nl: SQL Server
  pl: SQL Server
  pt: SQL Server
  ro: SQL Server
  see: relational database
  broader: relational database

Oracle:
  bg: Oracle
  cs: Oracle
  de: Oracle
  en: Oracle
  es: Oracle
  fr: Oracle
  hr: Oracle
  it: Oracle
  nl: Oracle
  pl: Oracle
  pt: Oracle
  ro: Oracle
  sk: Oracle
  sl: Oracle
  see: relational database
  broader: relational database

triple store:
  de: Triplestore
  en: triple store, triplestore
  es: triplestore
  fr: triplestore
  it: triplestore
  nl: triplestore
  pl: triplestore
  see: graph database
  broader: graph database

lakehouse:
  de: Lakehouse
  en: lakehouse
  es: lakehouse
  fr: lakehouse
  it: lakehouse
  nl: lakehouse
  pl: lakehouse
  see: data lake
  broader: data lake

data mesh:
  de: Data Mesh
  en: data mesh
  es: data mesh
  fr: data mesh
  it: data mesh
  nl: data mesh
  pl: data mesh
  see: data architecture, data product
  broader: data architecture

urban data platform:
  bg: градска платформа за данни
  cs: městská datová platforma
  de: urbane Datenplattform
  en: urban data platform
  es: plataforma de datos urbanos
  fr: plateforme de données urbaines
  it: piattaforma dati urbana
  nl: stedelijk dataplatform
  pl: miejska platforma danych
  see: data platform
  broader: data platform

reference data:
  de: Referenzdaten
  en: reference data
  es: datos de referencia
  fr: données référentielles
  ga: sonraí tagartha
  hr: referentni podaci
  it: dati di riferimento
  mt: data ta' referenza
  nl: referentiegegevens
  pl: dane referencyjne
  pt: dados de referência
  ro: date de referință
  sk: referenčné údaje
  sl: referenčni podatki
  sv: referensdata
  see: master data

data completeness:
  cs: úplnost dat
  de: Vollständigkeit der Daten
  el: πληρότητα δεδομένων
  en: data completeness
  es: completitud de los datos
  et: andmete täielikkus
  fi: tietojen kattavuus
  fr: complétude des données
  hr: potpunost podataka
  hu: adatteljesség
  it: completezza dei dati
  lt: duomenų išsamumas
  lv: datu pilnīgums
  mt: kompletezza tad-data
  nl: volledigheid van gegevens
  pl: kompletność danych
  sk: úplnosť údajov
  sl: popolnost podatkov
  see: data quality, missing data
  broader: data quality

use case:
  de: Anwendungsfall
  en: use case, data use case
  es: casos de uso
  fr: cas d'usage
  it: caso d'uso
  nl: gebruiksscenario
  pl: przypadek użycia
  pt: casos de uso
  see: data reuse

sprinkler system:
  da: sprinkler
  de: Sprinkler, Sprinkleranlage
  en: sprinkler system, sprinkler
  es: rociadores
  fr: extincteurs automatiques
  hu: sprinkler
  it: impianto sprinkler
  nl: sprinklerinstallatie
  pl: instalacja tryskaczowa
  sv: sprinkler
  see: fire protection
  broader: fire protection

burglary prevention:
  de: Einbruchschutz
  en: burglary prevention
  es: prevención de robos
  fr: prévention des cambriolages
  it: prevenzione dei furti
  nl: inbraakpreventie
  pl: zapobieganie włamaniom
  see: crime prevention
  broader: crime prevention

emergency kit:
  de: Notfallpaket
  en: emergency kit
  es: kit de emergencia
  fr: kit d'urgence
  it: kit di emergenza
  nl: noodpakket
  pl: zestaw awaryjny
  see: emergency supplies
  broader: emergency supplies

5G coverage:
  de: 5G-Abdeckung
  en: 5G coverage
  es: cobertura 5G
  fr: couverture 5G
  it: copertura 5G
  nl: 5G-dekking
  pl: zasięg 5G
  pt: cobertura 5G
  ro: acoperire 5G
  see: mobile coverage
  broader: mobile coverage

4G coverage:
  de: LTE-Abdeckung
  en: 4G coverage
  es: cobertura 4G
  fr: couverture 4G
  it: copertura 4G
  nl: 4G-dekking
  pl: zasięg LTE
  see: mobile coverage
  broader: mobile coverage

5G mast:
  de: 5G-Mast
  en: 5G mast, 5G antenna
  es: antena 5G
  fr: antenne 5G
  it: antenne 5G
  nl: 5G-mast
  pl: maszt 5G
  pt: antenas 5G
  ro: antene 5G
  see: mobile mast
  broader: mobile mast

VDSL:
  cs: VDSL
  de: VDSL
  el: VDSL
  en: VDSL
  es: VDSL
  fr: VDSL
  it: VDSL
  nl: VDSL
  pl: VDSL
  see: DSL
  broader: DSL

GSM:
  bg: GSM
  cs: GSM
  de: GSM
  en: GSM
  es: GSM
  fr: GSM
  hr: GSM
  it: GSM
  nl: GSM
  pl: GSM
  sk: GSM
  sl: GSM
  see: mobile network
  broader: mobile network
