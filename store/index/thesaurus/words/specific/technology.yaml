# Narrower concepts of computing, networks, security and data. See ../../compile.c.

sworn translation:
  bg: заверен превод
  cs: soudní překlad, úřední překlad
  da: autoriseret oversættelse
  de: beglaubigte Übersetzung
  el: επίσημη μετάφραση
  en: sworn translation, certified translation
  es: traducción jurada
  et: vandetõlge
  fi: auktorisoitu käännös
  fr: traduction assermentée
  ga: aistriúchán deimhnithe
  hr: ovjereni prijevod
  hu: hiteles fordítás
  it: traduzione giurata
  lt: patvirtintas vertimas
  lv: apliecināts tulkojums
  mt: traduzzjoni ċertifikata
  nl: beëdigde vertaling
  pl: tłumaczenie przysięgłe
  pt: tradução certificada
  ro: traduceri legalizate
  sk: úradný preklad
  sl: sodni prevod
  sv: auktoriserad översättning
  see: translation
  broader: translation

voice control:
  bg: гласово управление
  cs: hlasové ovládání
  da: stemmestyring
  de: Sprachsteuerung
  el: φωνητικός έλεγχος
  en: voice control
  es: comandos de voz, control por voz
  et: hääljuhtimine
  fi: ääniohjaus
  fr: commande vocale
  ga: rialú gutha
  hr: glasovno upravljanje
  hu: hangvezérlés
  it: comandi vocali
  lt: valdymas balsu
  lv: balss vadība
  mt: kontroll bil-vuċi
  nl: spraakbesturing, spraakgestuurd
  pl: sterowanie głosem
  pt: comandos de voz
  ro: comandă vocală
  sk: hlasové ovládanie
  sl: glasovno upravljanje
  sv: röststyrning
  see: speech recognition
  broader: speech recognition

voicebot:
  bg: гласов бот
  cs: voicebot, hlasový bot
  da: voicebot
  de: Voicebot, Telefonbot, Sprachbot
  el: voicebot
  en: voicebot, voice bot, callbot
  es: voicebot, bot de voz
  et: häälrobot
  fi: puhebotti
  fr: voicebot, callbot
  ga: voicebot
  hr: voicebot
  hu: voicebot
  it: voicebot
  lt: voicebot
  lv: voicebot
  mt: voicebot
  nl: voicebot
  pl: voicebot, bot głosowy
  pt: voicebot
  ro: voicebot
  sk: voicebot
  sl: voicebot
  sv: röstbot
  see: chatbot, voice assistant, interactive voice response, call centre
  broader: chatbot

information extraction:
  bg: извличане на информация
  cs: extrakce informací
  da: informationsudtræk
  de: Informationsextraktion
  el: εξαγωγή πληροφοριών
  en: information extraction
  es: extracción de información
  et: info eraldamine
  fi: tiedon eristäminen
  fr: extraction d'information
  ga: eastóscadh faisnéise
  hr: ekstrakcija informacija
  hu: információkinyerés
  it: estrazione delle informazioni
  lt: informacijos išgavimas
  lv: informācijas izvilkšana
  mt: estrazzjoni tal-informazzjoni
  nl: informatie-extractie
  pl: ekstrakcja informacji
  pt: extração de informação
  ro: extragerea informațiilor
  sk: extrakcia informácií
  sl: luščenje informacij
  sv: informationsextraktion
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
  mt: tfittxija vettorjali
  nl: vectorzoeken, vectorzoekmachine
  pl: wyszukiwanie wektorowe
  pt: pesquisa vetorial
  ro: căutare vectorială
  sk: vektorové vyhľadávanie
  sl: vektorsko iskanje
  sv: vektorsökning
  see: semantic search, vector database
  broader: semantic search

document chat:
  bg: чат с документи
  cs: chat s dokumenty
  da: chat med dokumenter
  de: Chat mit Dokumenten, Chat mit eigenen Dokumenten, Dokumenten-Chat
  el: συνομιλία με έγγραφα
  en: chat with documents, chat with PDF, document chat
  es: chatear con documentos, chat con documentos
  et: vestlus dokumentidega
  fi: keskustelu dokumenttien kanssa
  fr: interroger ses documents, discuter avec ses documents
  ga: comhrá le doiciméid
  hr: razgovor s dokumentima
  hu: csevegés dokumentumokkal
  it: chat con documenti
  lt: pokalbis su dokumentais
  lv: saruna ar dokumentiem
  mt: chat mad-dokumenti
  nl: chatten met documenten
  pl: czat z dokumentami
  pt: conversar com documentos
  ro: chat cu documente
  sk: chat s dokumentmi
  sl: klepet z dokumenti
  sv: chatta med dokument
  see: retrieval-augmented generation, question answering, chatbot
  broader: retrieval-augmented generation

thesaurus:
  bg: тезаурус
  cs: tezaurus
  da: tesaurus
  de: Thesaurus
  el: θησαυρός όρων
  en: thesaurus
  es: tesauro
  et: tesaurus
  fi: tesaurus, asiasanasto
  fr: thésaurus
  ga: teasáras
  hr: tezaurus
  hu: tezaurusz
  it: thesaurus, tesauro
  lt: tezauras
  lv: tēzaurs
  mt: teżawru
  nl: thesaurus
  pl: tezaurus
  pt: tesauro
  ro: tezaur de termeni
  sk: tezaurus
  sl: tezaver
  sv: tesaurus
  see: controlled vocabulary, dictionary
  broader: controlled vocabulary

rule engine:
  bg: машина за правила
  cs: pravidlový engine
  da: regelmotor
  de: Regelmaschine
  el: μηχανή κανόνων
  en: rule engine, rules engine
  es: motor de reglas
  et: reeglimootor
  fi: sääntömoottori
  fr: moteur de règles
  ga: inneall rialacha
  hr: mehanizam pravila
  hu: szabálymotor
  it: motore di regole
  lt: taisyklių variklis
  lv: kārtulu dzinējs
  mt: magna tar-regoli
  nl: regelengine
  pl: silnik reguł
  pt: motor de regras
  ro: motor de reguli
  sk: pravidlový engine
  sl: mehanizem pravil
  sv: regelmotor
  see: expert system

outlier:
  bg: отдалечени стойности
  cs: odlehlé hodnoty
  da: afvigende værdier
  de: Ausreißer
  el: ακραίες τιμές
  en: outliers
  es: valores atípicos
  et: erindid
  fi: poikkeavat havainnot
  fr: valeurs aberrantes
  ga: asluiteach
  hr: netipične vrijednosti
  hu: kiugró értékek
  it: valori anomali
  lt: išskirtys
  lv: izlecošās vērtības
  mt: valuri anomali
  nl: uitschieters
  pl: wartości odstające
  pt: valores atípicos
  ro: valori aberante
  sk: odľahlé hodnoty
  sl: osamelci
  sv: avvikande värden
  see: anomaly detection

social network analysis:
  bg: анализ на социални мрежи
  cs: analýza sociálních sítí
  da: social netværksanalyse
  de: soziale Netzwerkanalyse
  el: ανάλυση κοινωνικών δικτύων
  en: social network analysis
  es: análisis de redes sociales
  et: sotsiaalvõrgustike analüüs
  fi: sosiaalinen verkostoanalyysi
  fr: analyse des réseaux sociaux
  ga: anailís líonraí sóisialta
  hr: analiza društvenih mreža
  hu: kapcsolatháló-elemzés
  it: analisi delle reti sociali
  lt: socialinių tinklų analizė
  lv: sociālo tīklu analīze
  mt: analiżi tan-networks soċjali
  nl: sociale netwerkanalyse
  pl: analiza sieci społecznych
  pt: análise de redes sociais
  ro: analiza rețelelor sociale
  sk: analýza sociálnych sietí
  sl: analiza socialnih omrežij
  sv: social nätverksanalys
  see: graph analysis
  broader: graph analysis

algorithm register:
  bg: регистър на алгоритмите
  cs: registr algoritmů
  da: algoritmeregister
  de: Algorithmenregister
  el: μητρώο αλγορίθμων
  en: algorithm register
  es: registro de algoritmos
  et: algoritmide register
  fi: algoritmirekisteri
  fr: registre des algorithmes
  ga: clár algartam
  hr: registar algoritama
  hu: algoritmus-nyilvántartás
  it: registro degli algoritmi
  lt: algoritmų registras
  lv: algoritmu reģistrs
  mt: reġistru tal-algoritmi
  nl: algoritmeregister
  pl: rejestr algorytmów
  pt: registo de algoritmos
  ro: registrul algoritmilor
  sk: register algoritmov
  sl: register algoritmov
  sv: algoritmregister
  see: algorithm

operations research:
  bg: изследване на операциите
  cs: operační výzkum
  da: operationsanalyse
  de: Operations Research
  el: επιχειρησιακή έρευνα
  en: operations research
  es: investigación operativa
  et: operatsioonianalüüs
  fi: operaatiotutkimus
  fr: recherche opérationnelle
  ga: taighde oibríochtaí
  hr: operacijska istraživanja
  hu: operációkutatás
  it: ricerca operativa
  lt: operacijų tyrimas
  lv: operāciju pētīšana
  mt: riċerka operazzjonali
  nl: operationeel onderzoek
  pl: badania operacyjne
  pt: investigação operacional
  ro: cercetări operaționale
  sk: operačný výskum
  sl: operacijske raziskave
  sv: operationsanalys
  see: optimisation

test data:
  bg: тестови данни
  cs: testovací data
  da: testdata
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

data masking:
  bg: маскиране на данни
  cs: maskování dat
  da: datamaskering
  de: Datenmaskierung
  el: συγκάλυψη δεδομένων
  en: data masking
  es: enmascaramiento de datos
  et: andmete maskeerimine
  fi: tietojen maskaus
  fr: masquage de données
  ga: mascadh sonraí
  hr: maskiranje podataka
  hu: adatmaszkolás
  it: mascheramento dei dati
  lt: duomenų maskavimas
  lv: datu maskēšana
  mt: data masking
  nl: datamaskering
  pl: maskowanie danych
  pt: mascaramento de dados
  ro: mascarea datelor
  sk: maskovanie údajov
  sl: maskiranje podatkov
  sv: datamaskering
  see: anonymisation, test data

algorithmic bias:
  bg: алгоритмична пристрастност
  cs: algoritmická zaujatost
  da: algoritmisk bias
  de: algorithmische Verzerrung
  el: αλγοριθμική μεροληψία
  en: algorithmic bias
  es: sesgo algorítmico
  et: algoritmiline kallutatus
  fi: algoritminen vinouma
  fr: biais algorithmiques
  ga: laofacht algartamach
  hr: algoritamska pristranost
  hu: algoritmikus torzítás
  it: pregiudizi algoritmici
  lt: algoritmų šališkumas
  lv: algoritmu neobjektivitāte
  mt: preġudizzju algoritmiku
  nl: algoritmische vooringenomenheid
  pl: stronniczość algorytmów
  pt: viés algorítmico
  ro: părtinire algoritmică
  sk: algoritmická zaujatosť
  sl: algoritemska pristranskost
  sv: algoritmisk partiskhet
  see: AI ethics, trustworthy AI
  broader: AI ethics

AI guardrails:
  bg: AI guardrails
  cs: AI guardrails
  da: AI guardrails
  de: KI-Leitplanken
  el: AI guardrails
  en: AI guardrails, LLM guardrails
  es: guardrails IA
  et: AI guardrails
  fi: AI guardrails
  fr: garde-fous IA
  ga: AI guardrails
  hr: AI guardrails
  hu: AI guardrails
  it: guardrails IA
  lt: AI guardrails
  lv: AI guardrails
  mt: AI guardrails
  nl: AI guardrails
  pl: AI guardrails
  pt: guardrails IA
  ro: guardrails IA
  sk: AI guardrails
  sl: AI guardrails
  sv: AI guardrails
  see: trustworthy AI, content moderation, prompt injection

prompt injection:
  bg: prompt injection
  cs: prompt injection
  da: prompt injection
  de: prompt injection
  el: prompt injection
  en: prompt injection
  es: inyección de prompts, prompt injection
  et: prompt injection
  fi: prompt injection
  fr: injection de prompt, prompt injection
  ga: prompt injection
  hr: prompt injection
  hu: prompt injection
  it: prompt injection
  lt: prompt injection
  lv: prompt injection
  mt: prompt injection
  nl: prompt injection
  pl: wstrzykiwanie promptów, prompt injection
  pt: prompt injection
  ro: prompt injection
  sk: prompt injection
  sl: prompt injection
  sv: prompt injection
  see: AI guardrails, prompt, cyberattack

customer segmentation:
  bg: сегментиране на клиенти
  cs: segmentace zákazníků
  da: kundesegmentering
  de: Kundensegmentierung
  el: τμηματοποίηση πελατών
  en: customer segmentation
  es: segmentación de clientes
  et: klientide segmenteerimine
  fi: asiakassegmentointi
  fr: segmentation client
  ga: deighilt custaiméirí
  hr: segmentacija kupaca
  hu: ügyfélszegmentáció
  it: segmentazione dei clienti
  lt: klientų segmentavimas
  lv: klientu segmentēšana
  mt: segmentazzjoni tal-klijenti
  nl: klantsegmentatie
  pl: segmentacja klientów
  pt: segmentação de clientes
  ro: segmentarea clienților
  sk: segmentácia zákazníkov
  sl: segmentacija strank
  sv: kundsegmentering
  see: customer analysis
  broader: customer analysis

customer loyalty:
  bg: лоялност на клиентите
  cs: věrnost zákazníků
  da: kundeloyalitet
  de: Kundenbindung
  el: πιστότητα πελατών
  en: customer loyalty
  es: fidelización
  et: kliendilojaalsus
  fi: asiakasuskollisuus
  fr: fidélisation, fidélité client
  ga: dílseacht custaiméirí
  hr: lojalnost kupaca
  hu: ügyfélhűség
  it: fidelizzazione
  lt: klientų lojalumas
  lv: klientu lojalitāte
  mt: lealtà tal-klijenti
  nl: klantenbinding
  pl: lojalność klientów
  pt: fidelização de clientes
  ro: fidelizarea clienților
  sk: vernosť zákazníkov
  sl: zvestoba strank
  sv: kundlojalitet
  see: customer analysis

model deployment:
  bg: внедряване на модели
  cs: nasazení modelu
  da: modeludrulning
  de: Modellbereitstellung
  el: διάθεση μοντέλων
  en: model deployment
  es: despliegue de modelos
  et: mudeli juurutamine
  fi: mallin käyttöönotto
  fr: déploiement de modèles
  ga: imscaradh samhlacha
  hr: implementacija modela
  hu: modelltelepítés
  it: distribuzione dei modelli
  lt: modelių diegimas
  lv: modeļu izvietošana
  mt: skjerament tal-mudelli
  nl: modelimplementatie
  pl: wdrażanie modeli
  pt: implantação de modelos
  ro: implementarea modelelor
  sk: nasadenie modelu
  sl: uvajanje modelov
  sv: modelldriftsättning
  see: MLOps
  broader: MLOps

open-weight model:
  bg: open weights
  cs: open weights
  da: open weights
  de: offene Gewichte, Open-Weight-Modell
  el: open weights
  en: open-weight model, open weights
  es: pesos abiertos
  et: open weights
  fi: open weights
  fr: poids ouverts
  ga: open weights
  hr: open weights
  hu: open weights
  it: pesi aperti
  lt: open weights
  lv: open weights
  mt: open weights
  nl: open gewichten
  pl: otwarte wagi
  pt: pesos abertos
  ro: open weights
  sk: open weights
  sl: open weights
  sv: open weights
  see: language model, open source software
  broader: AI model

feature store:
  bg: feature store
  cs: feature store
  da: feature store
  de: feature store
  el: feature store
  en: feature store
  es: feature store
  et: feature store
  fi: feature store
  fr: feature store
  ga: feature store
  hr: feature store
  hu: feature store
  it: feature store
  lt: feature store
  lv: feature store
  mt: feature store
  nl: feature store
  pl: feature store
  pt: feature store
  ro: feature store
  sk: feature store
  sl: feature store
  sv: feature store
  see: MLOps, training data

model monitoring:
  bg: наблюдение на модели
  cs: monitorování modelů
  da: modelovervågning
  de: Modellüberwachung, Modell-Monitoring
  el: παρακολούθηση μοντέλων
  en: model monitoring
  es: monitorización de modelos
  et: mudelite seire
  fi: mallien valvonta
  fr: surveillance des modèles
  ga: monatóireacht samhlacha
  hr: nadzor modela
  hu: modellfelügyelet
  it: monitoraggio dei modelli
  lt: modelių stebėsena
  lv: modeļu uzraudzība
  mt: monitoraġġ tal-mudelli
  nl: modelmonitoring
  pl: monitorowanie modeli
  pt: monitorização de modelos
  ro: monitorizarea modelelor
  sk: monitorovanie modelov
  sl: spremljanje modelov
  sv: modellövervakning
  see: MLOps
  broader: MLOps
  see en: model drift, data drift

PyTorch:
  bg: PyTorch
  cs: PyTorch
  da: PyTorch
  de: PyTorch
  el: PyTorch
  en: PyTorch
  es: PyTorch
  et: PyTorch
  fi: PyTorch
  fr: PyTorch
  ga: PyTorch
  hr: PyTorch
  hu: PyTorch
  it: PyTorch
  lt: PyTorch
  lv: PyTorch
  mt: PyTorch
  nl: PyTorch
  pl: PyTorch
  pt: PyTorch
  ro: PyTorch
  sk: PyTorch
  sl: PyTorch
  sv: PyTorch
  see: deep learning, TensorFlow
  broader: machine learning

TensorFlow:
  bg: TensorFlow
  cs: TensorFlow
  da: TensorFlow
  de: TensorFlow
  el: TensorFlow
  en: TensorFlow
  es: TensorFlow
  et: TensorFlow
  fi: TensorFlow
  fr: TensorFlow
  ga: TensorFlow
  hr: TensorFlow
  hu: TensorFlow
  it: TensorFlow
  lt: TensorFlow
  lv: TensorFlow
  mt: TensorFlow
  nl: TensorFlow
  pl: TensorFlow
  pt: TensorFlow
  ro: TensorFlow
  sk: TensorFlow
  sl: TensorFlow
  sv: TensorFlow
  see: deep learning, PyTorch
  broader: machine learning

Hugging Face:
  bg: Hugging Face, HuggingFace
  cs: Hugging Face, HuggingFace
  da: Hugging Face, HuggingFace
  de: Hugging Face, HuggingFace
  el: Hugging Face, HuggingFace
  en: Hugging Face, HuggingFace
  es: Hugging Face, HuggingFace
  et: Hugging Face, HuggingFace
  fi: Hugging Face, HuggingFace
  fr: Hugging Face, HuggingFace
  ga: Hugging Face, HuggingFace
  hr: Hugging Face, HuggingFace
  hu: Hugging Face, HuggingFace
  it: Hugging Face, HuggingFace
  lt: Hugging Face, HuggingFace
  lv: Hugging Face, HuggingFace
  mt: Hugging Face, HuggingFace
  nl: Hugging Face, HuggingFace
  pl: Hugging Face, HuggingFace
  pt: Hugging Face, HuggingFace
  ro: Hugging Face, HuggingFace
  sk: Hugging Face, HuggingFace
  sl: Hugging Face, HuggingFace
  sv: Hugging Face, HuggingFace
  see: AI model, AI platform
  broader: AI platform

sign language interpreter:
  bg: жестов преводач
  cs: tlumočník znakového jazyka
  da: tegnsprogstolk
  de: Gebärdendolmetscher, Gebärdensprachdolmetscher
  el: διερμηνέας νοηματικής
  en: sign language interpreter, sign interpreter
  es: intérprete de signos
  et: viipekeeletõlk
  fi: viittomakielen tulkki
  fr: interprète LSF
  ga: ateangaire teanga chomharthaíochta
  hr: tumač znakovnog jezika
  hu: jeltolmács
  it: interprete LIS
  lt: gestų kalbos vertėjas
  lv: surdotulks
  mt: interpretu tal-lingwa tas-sinjali
  nl: gebarentolk
  pl: tłumacz migowy
  pt: intérprete de língua gestual
  ro: interpret mimico-gestual
  sk: tlmočník posunkového jazyka
  sl: tolmač znakovnega jezika
  sv: teckenspråkstolk
  see: interpreting, sign language
  broader: interpreting

copywriting:
  bg: копирайтинг
  cs: copywriting
  da: copywriting
  de: Werbetexte
  el: copywriting
  en: copywriting
  es: redacción publicitaria
  et: copywriting
  fi: copywriting
  fr: rédaction web
  ga: copywriting
  hr: copywriting
  hu: szövegírás
  it: copywriting
  lt: reklaminių tekstų rašymas
  lv: copywriting
  mt: copywriting
  nl: copywriting
  pl: copywriting
  pt: redação publicitária
  ro: copywriting
  sk: copywriting
  sl: copywriting
  sv: copywriting
  see: text generation

IT governance:
  bg: ИТ управление
  cs: IT governance
  da: it-governance
  de: IT-Governance
  el: διακυβέρνηση πληροφορικής
  en: IT governance
  es: gobierno de TI
  et: IT valitsemine
  fi: IT-hallintotapa
  fr: gouvernance informatique
  ga: rialachas TF
  hr: korporativno upravljanje informatikom
  hu: informatikai irányítás
  it: governance IT
  lt: IT valdysena
  lv: IT pārvaldība
  mt: governanza tal-IT
  nl: IT-governance
  pl: ład informatyczny
  pt: governação de TI
  ro: guvernanță IT
  sk: IT governance
  sl: upravljanje informatike
  sv: IT-styrning
  see: governance
  broader: governance

net promoter score:
  bg: NPS
  cs: NPS
  da: NPS
  de: NPS
  el: NPS
  en: net promoter score, NPS
  es: NPS
  et: NPS
  fi: NPS
  fr: NPS
  ga: NPS
  hr: NPS
  hu: NPS
  it: NPS
  lt: NPS
  lv: NPS
  mt: NPS
  nl: NPS
  pl: NPS
  pt: NPS
  ro: NPS
  sk: NPS
  sl: NPS
  sv: NPS
  see: customer satisfaction
  broader: customer satisfaction

PEGI:
  bg: PEGI
  cs: PEGI
  da: PEGI
  de: PEGI
  el: PEGI
  en: PEGI
  es: PEGI
  et: PEGI
  fi: PEGI
  fr: PEGI
  ga: PEGI
  hr: PEGI
  hu: PEGI
  it: PEGI
  lt: PEGI
  lv: PEGI
  mt: PEGI
  nl: PEGI
  pl: PEGI
  pt: PEGI
  ro: PEGI
  sk: PEGI
  sl: PEGI
  sv: PEGI
  see: age rating
  broader: age rating

shared hosting:
  bg: споделен хостинг
  cs: sdílený hosting
  da: delt hosting
  de: Shared Hosting
  el: κοινόχρηστη φιλοξενία
  en: shared hosting
  es: hosting compartido, alojamiento compartido
  et: jagatud majutus
  fi: jaettu webhotelli
  fr: hébergement mutualisé
  ga: óstáil chomhroinnte
  hr: dijeljeni hosting
  hu: osztott tárhely
  it: hosting condiviso
  lt: bendras hostingas
  lv: koplietošanas hostings
  mt: hosting kondiviż
  nl: gedeelde hosting
  pl: hosting współdzielony
  pt: alojamento partilhado
  ro: găzduire partajată
  sk: zdieľaný hosting
  sl: deljeno gostovanje
  sv: delad hosting
  see: web hosting
  broader: web hosting

spot instance:
  bg: spot instance
  cs: spot instance
  da: spot instance
  de: Spot-Instanz
  el: spot instance
  en: spot instance, preemptible VM, spot VM
  es: instancias spot
  et: spot instance
  fi: spot-instanssi
  fr: instances spot
  ga: spot instance
  hr: spot instance
  hu: spot instance
  it: istanze spot
  lt: spot instance
  lv: spot instance
  mt: spot instance
  nl: spot-instantie
  pl: instancje spot
  pt: instâncias spot
  ro: instanțe spot
  sk: spot instance
  sl: spot instance
  sv: spotinstans
  see: virtual machine, pricing model
  broader: virtual machine

reserved instance:
  bg: резервирани инстанции
  cs: rezervované instance
  da: reserverede instanser
  de: reservierte Instanz
  el: reserved instance
  en: reserved instance
  es: instancias reservadas
  et: reserved instance
  fi: varatut instanssit
  fr: instances réservées
  ga: reserved instance
  hr: rezervirane instance
  hu: fenntartott példányok
  it: istanze riservate
  lt: reserved instance
  lv: reserved instance
  mt: reserved instance
  nl: gereserveerde instantie
  pl: instancje zarezerwowane
  pt: instâncias reservadas
  ro: instanțe rezervate
  sk: rezervované inštancie
  sl: rezervirane instance
  sv: reserverade instanser
  see: virtual machine, pricing model
  broader: virtual machine

managed hosting:
  bg: управляван хостинг
  cs: spravovaný hosting
  da: managed hosting
  de: Managed Hosting
  el: διαχειριζόμενη φιλοξενία
  en: managed hosting
  es: hosting gestionado
  et: hallatud majutus
  fi: hallinnoitu hosting
  fr: hébergement infogéré, infogérance d'hébergement
  ga: óstáil bhainistithe
  hr: upravljani hosting
  hu: menedzselt tárhely
  it: hosting gestito
  lt: valdomas hostingas
  lv: pārvaldīts hostings
  mt: managed hosting
  nl: managed hosting
  pl: hosting zarządzany
  pt: alojamento gerido
  ro: găzduire administrată
  sk: spravovaný hosting
  sl: upravljano gostovanje
  sv: managed hosting
  see: hosting, managed service
  broader: hosting

workstation:
  bg: работна станция
  cs: pracovní stanice
  da: arbejdsstation
  de: Workstation
  el: σταθμός εργασίας
  en: workstation
  es: estación de trabajo
  et: tööjaam
  fi: työasema
  fr: station de travail
  ga: stáisiún oibre
  hr: radna stanica
  hu: munkaállomás
  it: workstation
  lt: darbo stotis
  lv: darbstacija
  mt: workstation
  nl: werkstation
  pl: stacja robocza
  pt: estação de trabalho
  ro: stație de lucru
  sk: pracovná stanica
  sl: delovna postaja
  sv: arbetsstation
  see: computer
  broader: computer

web agency:
  bg: уеб агенция
  cs: webová agentura
  da: webbureau
  de: Webagentur, Internetagentur
  el: εταιρεία κατασκευής ιστοσελίδων
  en: web agency
  es: agencia web
  et: veebiagentuur
  fi: digitoimisto
  fr: agence web
  ga: gníomhaireacht ghréasáin
  hr: web agencija
  hu: webügynökség
  it: web agency
  lt: interneto svetainių agentūra
  lv: tīmekļa aģentūra
  mt: aġenzija tal-web
  nl: internetbureau
  pl: agencja interaktywna
  pt: agência web
  ro: agenție web
  sk: webová agentúra
  sl: spletna agencija
  sv: webbyrå
  see: web design

test automation:
  bg: автоматизирано тестване
  cs: automatizace testů
  da: testautomatisering
  de: Testautomatisierung
  el: αυτοματοποίηση δοκιμών
  en: test automation, automated testing
  es: automatización de pruebas
  et: automaattestimine
  fi: testiautomaatio
  fr: tests automatisés
  ga: tástáil uathoibrithe
  hr: automatizacija testiranja
  hu: tesztautomatizálás
  it: test automatici
  lt: testavimo automatizavimas
  lv: testēšanas automatizācija
  mt: ittestjar awtomatizzat
  nl: testautomatisering
  pl: testy automatyczne
  pt: testes automáticos
  ro: testare automată
  sk: automatizácia testov
  sl: avtomatizacija testiranja
  sv: testautomatisering
  see: software testing
  broader: software testing

unit test:
  bg: модулни тестове
  cs: jednotkové testy
  da: enhedstest
  de: Unit-Test, Modultest
  el: δοκιμές μονάδων
  en: unit tests
  es: pruebas unitarias
  et: ühiktestid
  fi: yksikkötestaus
  fr: tests unitaires
  ga: tástáil aonaid
  hr: jedinični testovi
  hu: egységteszt
  it: test unitari
  lt: vienetų testai
  lv: vienībtesti
  mt: unit test
  nl: unittest
  pl: testy jednostkowe
  pt: testes unitários
  ro: teste unitare
  sk: jednotkové testy
  sl: testi enot
  sv: enhetstest
  see: software testing
  broader: software testing

memory dump:
  bg: дъмп на паметта
  cs: výpis paměti
  da: hukommelsesdump
  de: Speicherabbild, Speicherauszug
  el: αποτύπωση μνήμης
  en: memory dump, core dump
  es: volcado de memoria
  et: mälutõmmis
  fi: muistivedos
  fr: vidage mémoire
  ga: dumpa cuimhne
  hr: ispis memorije
  hu: memóriakép
  it: dump della memoria
  lt: atminties išklotinė
  lv: atmiņas izmete
  mt: memory dump
  nl: geheugendump
  pl: zrzut pamięci
  pt: despejo de memória
  ro: dump de memorie
  sk: výpis pamäte
  sl: izpis pomnilnika
  sv: minnesdump
  see: debugging, computer memory, digital forensics

developer tools:
  bg: инструменти за разработчици
  cs: vývojářské nástroje
  da: udviklerværktøjer
  de: Entwicklerwerkzeuge
  el: εργαλεία προγραμματιστών
  en: developer tools
  es: herramientas de desarrollo
  et: arendustööriistad
  fi: kehitystyökalut
  fr: outils de développement
  ga: uirlisí forbróra
  hr: razvojni alati
  hu: fejlesztői eszközök
  it: strumenti di sviluppo
  lt: programuotojo įrankiai
  lv: izstrādes rīki
  mt: għodod għall-iżviluppaturi
  nl: ontwikkeltools
  pl: narzędzia programistyczne, narzędzia deweloperskie
  pt: ferramentas de programação
  ro: instrumente pentru dezvoltatori
  sk: vývojové nástroje
  sl: razvojna orodja
  sv: utvecklingsverktyg
  see: development environment

code editor:
  bg: редактор на код
  cs: editor kódu
  da: kodeeditor
  de: Code-Editor
  el: επεξεργαστής κώδικα
  en: code editor
  es: editor de código
  et: koodiredaktor
  fi: koodieditori
  fr: éditeur de code
  ga: eagarthóir cóid
  hr: uređivač koda
  hu: kódszerkesztő
  it: editor di codice
  lt: kodo redaktorius
  lv: koda redaktors
  mt: editur tal-kodiċi
  nl: code-editor
  pl: edytor kodu
  pt: editor de código
  ro: editor de cod
  sk: editor kódu
  sl: urejevalnik kode
  sv: kodredigerare
  see: development environment
  broader: development environment

DevSecOps:
  bg: DevSecOps
  cs: DevSecOps
  da: DevSecOps
  de: DevSecOps
  el: DevSecOps
  en: DevSecOps
  es: DevSecOps
  et: DevSecOps
  fi: DevSecOps
  fr: DevSecOps
  ga: DevSecOps
  hr: DevSecOps
  hu: DevSecOps
  it: DevSecOps
  lt: DevSecOps
  lv: DevSecOps
  mt: DevSecOps
  nl: DevSecOps
  pl: DevSecOps
  pt: devsecops
  ro: DevSecOps
  sk: DevSecOps
  sl: DevSecOps
  sv: DevSecOps
  see: DevOps, application security
  broader: DevOps

GitOps:
  bg: GitOps
  cs: GitOps
  da: GitOps
  de: GitOps
  el: GitOps
  en: GitOps
  es: GitOps
  et: GitOps
  fi: GitOps
  fr: GitOps
  ga: GitOps
  hr: GitOps
  hu: GitOps
  it: GitOps
  lt: GitOps
  lv: GitOps
  mt: GitOps
  nl: GitOps
  pl: GitOps
  pt: GitOps
  ro: GitOps
  sk: GitOps
  sl: GitOps
  sv: GitOps
  see: DevOps, infrastructure as code
  broader: DevOps

Jenkins:
  bg: Jenkins
  cs: Jenkins
  da: Jenkins
  de: Jenkins
  el: Jenkins
  en: Jenkins
  es: Jenkins
  et: Jenkins
  fi: Jenkins
  fr: Jenkins
  ga: Jenkins
  hr: Jenkins
  hu: Jenkins
  it: Jenkins
  lt: Jenkins
  lv: Jenkins
  mt: Jenkins
  nl: Jenkins
  pl: Jenkins
  pt: Jenkins
  ro: Jenkins
  sk: Jenkins
  sl: Jenkins
  sv: Jenkins
  see: continuous integration
  broader: continuous integration

application performance monitoring:
  bg: application performance monitoring, ?APM
  cs: application performance monitoring, ?APM
  da: application performance monitoring, ?APM
  de: Application Performance Monitoring, ?APM
  el: application performance monitoring, ?APM
  en: application performance monitoring, ?APM
  es: monitorización del rendimiento de aplicaciones, ?APM
  et: application performance monitoring, ?APM
  fi: application performance monitoring, ?APM
  fr: supervision des performances applicatives, ?APM
  ga: application performance monitoring, ?APM
  hr: application performance monitoring, ?APM
  hu: application performance monitoring, ?APM
  it: application performance monitoring, ?APM
  lt: application performance monitoring, ?APM
  lv: application performance monitoring, ?APM
  mt: application performance monitoring, ?APM
  nl: application performance monitoring, ?APM
  pl: monitorowanie wydajności aplikacji, ?APM
  pt: application performance monitoring, ?APM
  ro: application performance monitoring, ?APM
  sk: application performance monitoring, ?APM
  sl: application performance monitoring, ?APM
  sv: application performance monitoring, ?APM
  see: IT monitoring
  broader: IT monitoring

tutorial:
  bg: самоучител
  cs: tutoriál
  da: tutorial
  de: Tutorial
  el: εκπαιδευτικός οδηγός
  en: tutorial
  es: tutorial
  et: tutorial
  fi: tutoriaali
  fr: tutoriel
  ga: rang teagaisc
  hr: tutorijal
  hu: oktatóanyag
  it: tutorial
  lt: tutorial
  lv: tutorial
  mt: tutorial
  nl: tutorial
  pl: samouczek
  pt: tutorial
  ro: tutorial
  sk: tutoriál
  sl: tutorial
  sv: tutorial
  see: technical documentation

fault tolerance:
  bg: отказоустойчивост
  cs: odolnost proti chybám
  da: fejltolerance
  de: Fehlertoleranz, Ausfallsicherheit
  el: ανοχή σφαλμάτων
  en: fault tolerance
  es: tolerancia a fallos
  et: tõrketaluvus
  fi: vikasietoisuus
  fr: tolérance aux pannes
  ga: lamháltas lochtanna
  hr: otpornost na kvarove
  hu: hibatűrés
  it: tolleranza ai guasti
  lt: atsparumas gedimams
  lv: bojājumpiecietība
  mt: tolleranza għall-ħsarat
  nl: fouttolerantie
  pl: odporność na awarie
  pt: tolerância a falhas
  ro: toleranță la erori
  sk: odolnosť voči poruchám
  sl: odpornost na napake
  sv: feltolerans
  see: availability, resilience

configuration management:
  bg: управление на конфигурации
  cs: správa konfigurací
  da: konfigurationsstyring
  de: Konfigurationsmanagement
  el: διαχείριση διαμόρφωσης
  en: configuration management
  es: gestión de la configuración
  et: konfiguratsioonihaldus
  fi: konfiguraationhallinta
  fr: gestion de configuration
  ga: bainistíocht cumraíochta
  hr: upravljanje konfiguracijom
  hu: konfigurációkezelés
  it: gestione della configurazione
  lt: konfigūracijų valdymas
  lv: konfigurāciju pārvaldība
  mt: ġestjoni tal-konfigurazzjoni
  nl: configuratiebeheer
  pl: zarządzanie konfiguracją
  pt: gestão de configurações
  ro: managementul configurației
  sk: správa konfigurácií
  sl: upravljanje konfiguracij
  sv: konfigurationshantering
  see: IT automation
  broader: IT automation

integration platform:
  bg: интеграционна платформа
  cs: integrační platforma
  da: integrationsplatform
  de: Integrationsplattform, iPaaS
  el: πλατφόρμα διασύνδεσης
  en: integration platform, iPaaS
  es: plataforma de integración
  et: integratsiooniplatvorm
  fi: integraatioalusta
  fr: plateforme d'intégration
  ga: ardán comhtháthaithe
  hr: integracijska platforma
  hu: integrációs platform
  it: piattaforma di integrazione
  lt: integracijų platforma
  lv: integrācijas platforma
  mt: pjattaforma ta' integrazzjoni
  nl: integratieplatform
  pl: platforma integracyjna
  pt: plataforma de integração
  ro: platformă de integrare
  sk: integračná platforma
  sl: integracijska platforma
  sv: integrationsplattform
  see: system integration
  broader: system integration

RabbitMQ:
  bg: RabbitMQ
  cs: RabbitMQ
  da: RabbitMQ
  de: RabbitMQ
  el: RabbitMQ
  en: RabbitMQ
  es: RabbitMQ
  et: RabbitMQ
  fi: RabbitMQ
  fr: RabbitMQ
  ga: RabbitMQ
  hr: RabbitMQ
  hu: RabbitMQ
  it: RabbitMQ
  lt: RabbitMQ
  lv: RabbitMQ
  mt: RabbitMQ
  nl: RabbitMQ
  pl: RabbitMQ
  pt: RabbitMQ
  ro: RabbitMQ
  sk: RabbitMQ
  sl: RabbitMQ
  sv: RabbitMQ
  see: message broker
  broader: message broker

service mesh:
  bg: service mesh
  cs: service mesh
  da: service mesh
  de: service mesh
  el: service mesh
  en: service mesh
  es: malla de servicios, service mesh
  et: service mesh
  fi: service mesh
  fr: maillage de services, service mesh
  ga: service mesh
  hr: service mesh
  hu: service mesh
  it: service mesh
  lt: service mesh
  lv: service mesh
  mt: service mesh
  nl: service mesh
  pl: service mesh
  pt: service mesh
  ro: service mesh
  sk: service mesh
  sl: service mesh
  sv: service mesh
  see: microservice, Kubernetes

Istio:
  bg: Istio
  cs: Istio
  da: Istio
  de: Istio
  el: Istio
  en: Istio
  es: Istio
  et: Istio
  fi: Istio
  fr: Istio
  ga: Istio
  hr: Istio
  hu: Istio
  it: Istio
  lt: Istio
  lv: Istio
  mt: Istio
  nl: Istio
  pl: Istio
  pt: Istio
  ro: Istio
  sk: Istio
  sl: Istio
  sv: Istio
  see: service mesh
  broader: service mesh

OpenShift:
  bg: OpenShift
  cs: OpenShift
  da: OpenShift
  de: OpenShift
  el: OpenShift
  en: OpenShift
  es: OpenShift
  et: OpenShift
  fi: OpenShift
  fr: OpenShift
  ga: OpenShift
  hr: OpenShift
  hu: OpenShift
  it: OpenShift
  lt: OpenShift
  lv: OpenShift
  mt: OpenShift
  nl: OpenShift
  pl: OpenShift
  pt: OpenShift
  ro: OpenShift
  sk: OpenShift
  sl: OpenShift
  sv: OpenShift
  see: Kubernetes, container orchestration
  broader: Kubernetes

grid computing:
  bg: грид изчисления
  cs: gridové výpočty
  da: grid computing
  de: Grid-Computing
  el: υπολογιστική πλέγματος
  en: grid computing
  es: computación en malla
  et: grid computing
  fi: hilalaskenta
  fr: grille de calcul, grid computing
  ga: ríomhaireacht ghreille
  hr: grid computing
  hu: grid computing
  it: grid computing
  lt: grid computing
  lv: grid computing
  mt: grid computing
  nl: grid computing
  pl: przetwarzanie gridowe
  pt: computação em grelha
  ro: grid computing
  sk: gridové výpočty
  sl: grid computing
  sv: grid computing
  see: distributed computing
  broader: distributed computing

fog computing:
  bg: fog computing
  cs: fog computing
  da: fog computing
  de: Fog-Computing
  el: υπολογιστική ομίχλης
  en: fog computing
  es: computación en la niebla
  et: fog computing
  fi: sumulaskenta
  fr: informatique en brouillard
  ga: fog computing
  hr: računarstvo u magli
  hu: fog computing
  it: fog computing
  lt: ūko kompiuterija
  lv: miglas skaitļošana
  mt: fog computing
  nl: fog computing
  pl: mgła obliczeniowa
  pt: computação em névoa
  ro: fog computing
  sk: fog computing
  sl: računalništvo v megli
  sv: fog computing
  see: edge computing

edge AI:
  bg: edge AI
  cs: edge AI
  da: edge AI
  de: Edge-KI, Edge AI, KI auf dem Gerät
  el: edge AI
  en: edge AI, on-device AI, on-device inference, edge inference
  es: IA en el borde, IA perimetral, edge AI
  et: edge AI
  fi: reunatekoäly, edge AI
  fr: IA embarquée, IA en périphérie, edge AI
  ga: edge AI
  hr: edge AI
  hu: edge AI
  it: IA edge
  lt: edge AI
  lv: edge AI
  mt: edge AI
  nl: edge AI
  pl: AI na brzegu sieci, edge AI
  pt: edge AI
  ro: edge AI
  sk: edge AI
  sl: edge AI
  sv: edge AI
  see: edge computing, inference, embedded system
  broader: artificial intelligence
  see en: TinyML

multi-access edge computing:
  bg: mobile edge computing, ?MEC
  cs: mobile edge computing, ?MEC
  da: mobile edge computing, ?MEC
  de: mobile edge computing, ?MEC
  el: mobile edge computing, ?MEC
  en: mobile edge computing, ?MEC, multi-access edge computing
  es: mobile edge computing, ?MEC
  et: mobile edge computing, ?MEC
  fi: mobile edge computing, ?MEC
  fr: mobile edge computing, ?MEC
  ga: mobile edge computing, ?MEC
  hr: mobile edge computing, ?MEC
  hu: mobile edge computing, ?MEC
  it: mobile edge computing, ?MEC
  lt: mobile edge computing, ?MEC
  lv: mobile edge computing, ?MEC
  mt: mobile edge computing, ?MEC
  nl: mobile edge computing, ?MEC
  pl: mobile edge computing, ?MEC
  pt: mobile edge computing, ?MEC
  ro: mobile edge computing, ?MEC
  sk: mobile edge computing, ?MEC
  sl: mobile edge computing, ?MEC
  sv: mobile edge computing, ?MEC
  see: edge computing, 5G
  broader: edge computing

server location:
  bg: местоположение на сървъра
  cs: umístění serverů
  da: serverplacering
  de: Serverstandort
  el: τοποθεσία διακομιστή
  en: server location
  es: ubicación de los servidores
  et: serveri asukoht
  fi: palvelinsijainti
  fr: localisation des serveurs
  ga: suíomh an fhreastalaí
  hr: lokacija poslužitelja
  hu: szerver helye
  it: ubicazione dei server
  lt: serverio vieta
  lv: servera atrašanās vieta
  mt: post tas-server
  nl: serverlocatie
  pl: lokalizacja serwerów
  pt: localização dos servidores
  ro: locația serverelor
  sk: umiestnenie serverov
  sl: lokacija strežnika
  sv: serverplacering
  see: data residency, cloud region

liquid cooling:
  bg: течно охлаждане
  cs: kapalinové chlazení
  da: væskekøling
  de: Flüssigkeitskühlung
  el: υγρή ψύξη
  en: liquid cooling
  es: refrigeración líquida
  et: vedelikjahutus
  fi: nestejäähdytys
  fr: refroidissement liquide
  ga: fuarú leachtach
  hr: hlađenje tekućinom
  hu: folyadékhűtés
  it: raffreddamento a liquido
  lt: aušinimas skysčiu
  lv: šķidruma dzesēšana
  mt: tkessiħ bil-likwidu
  nl: vloeistofkoeling
  pl: chłodzenie cieczą
  pt: arrefecimento líquido
  ro: răcire cu lichid
  sk: kvapalinové chladenie
  sl: tekočinsko hlajenje
  sv: vätskekylning
  see: data centre, green IT
  see de: Wasserkühlung
  see en: water cooling, immersion cooling

geo-redundancy:
  bg: географска резервираност
  cs: geografická redundance
  da: georedundans
  de: Georedundanz, georedundant
  el: γεωγραφικός πλεονασμός
  en: geo-redundancy, geo-redundant
  es: georredundancia, redundancia geográfica
  et: geograafiline liiasus
  fi: maantieteellinen kahdennus
  fr: géoredondance, redondance géographique
  ga: iomarcaíocht gheografach
  hr: georedundancija
  hu: georedundancia
  it: ridondanza geografica
  lt: geografinis dubliavimas
  lv: ģeogrāfiskā redundance
  mt: ridondanza ġeografika
  nl: georedundantie, georedundant
  pl: georedundancja, redundancja geograficzna
  pt: redundância geográfica
  ro: redundanță geografică
  sk: geografická redundancia
  sl: georedundanca
  sv: georedundans
  see: data replication, disaster recovery, availability zone

recovery site:
  bg: резервен център за данни
  cs: záložní datové centrum
  da: backupdatacenter
  de: Ausweichrechenzentrum, Notfallrechenzentrum, Backup-Rechenzentrum
  el: εφεδρικό κέντρο δεδομένων
  en: disaster recovery site, backup data centre
  es: centro de respaldo, CPD de respaldo
  et: varuandmekeskus
  fi: varakonesali
  fr: site de secours, datacenter de secours
  ga: lárionad sonraí cúltaca
  hr: pričuvni podatkovni centar
  hu: tartalék adatközpont
  it: sito di disaster recovery
  lt: rezervinis duomenų centras
  lv: rezerves datu centrs
  mt: ċentru tad-data ta' riżerva
  nl: uitwijklocatie, uitwijkdatacenter
  pl: zapasowe centrum danych, ośrodek zapasowy
  pt: centro de dados secundário
  ro: centru de date secundar
  sk: záložné dátové centrum
  sl: rezervni podatkovni center
  sv: reservdatacenter
  see: disaster recovery, data centre
  broader: disaster recovery

Citrix:
  bg: Citrix
  cs: Citrix
  da: Citrix
  de: Citrix
  el: Citrix
  en: Citrix
  es: Citrix
  et: Citrix
  fi: Citrix
  fr: Citrix
  ga: Citrix
  hr: Citrix
  hu: Citrix
  it: Citrix
  lt: Citrix
  lv: Citrix
  mt: Citrix
  nl: Citrix
  pl: Citrix
  pt: Citrix
  ro: Citrix
  sk: Citrix
  sl: Citrix
  sv: Citrix
  see: virtual desktop
  broader: virtual desktop

Google Cloud:
  bg: Google Cloud, Google Cloud Platform, GCP
  cs: Google Cloud, Google Cloud Platform, GCP
  da: Google Cloud, Google Cloud Platform, GCP
  de: Google Cloud, Google Cloud Platform, GCP
  el: Google Cloud, Google Cloud Platform, GCP
  en: Google Cloud, Google Cloud Platform, GCP
  es: Google Cloud, Google Cloud Platform, GCP
  et: Google Cloud, Google Cloud Platform, GCP
  fi: Google Cloud, Google Cloud Platform, GCP
  fr: Google Cloud, Google Cloud Platform, GCP
  ga: Google Cloud, Google Cloud Platform, GCP
  hr: Google Cloud, Google Cloud Platform, GCP
  hu: Google Cloud, Google Cloud Platform, GCP
  it: Google Cloud, Google Cloud Platform, GCP
  lt: Google Cloud, Google Cloud Platform, GCP
  lv: Google Cloud, Google Cloud Platform, GCP
  mt: Google Cloud, Google Cloud Platform, GCP
  nl: Google Cloud, Google Cloud Platform, GCP
  pl: Google Cloud, Google Cloud Platform, GCP
  pt: Google Cloud, Google Cloud Platform, GCP
  ro: Google Cloud, Google Cloud Platform, GCP
  sk: Google Cloud, Google Cloud Platform, GCP
  sl: Google Cloud, Google Cloud Platform, GCP
  sv: Google Cloud, Google Cloud Platform, GCP
  see: hyperscaler, AWS, Microsoft Azure
  broader: hyperscaler

Trello:
  bg: Trello
  cs: Trello
  da: Trello
  de: Trello
  el: Trello
  en: Trello
  es: Trello
  et: Trello
  fi: Trello
  fr: Trello
  ga: Trello
  hr: Trello
  hu: Trello
  it: Trello
  lt: Trello
  lv: Trello
  mt: Trello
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
  bg: канбан
  cs: kanban
  da: kanban
  de: Kanban
  el: kanban
  en: kanban
  es: kanban
  et: kanban
  fi: kanban
  fr: kanban
  ga: kanban
  hr: kanban
  hu: kanban
  it: kanban
  lt: kanban
  lv: kanban
  mt: kanban
  nl: kanban
  pl: kanban
  pt: kanban
  ro: kanban
  sk: kanban
  sl: kanban
  sv: kanban
  see: project management

Google Calendar:
  bg: Google Calendar
  cs: Kalendář Google
  da: Google Kalender
  de: Google Kalender
  el: Google Calendar
  en: Google Calendar
  es: Google Calendar
  et: Google Calendar
  fi: Google Kalenteri
  fr: Google Agenda
  ga: Google Calendar
  hr: Google Calendar
  hu: Google Naptár
  it: Google Calendar
  lt: Google Calendar
  lv: Google Calendar
  mt: Google Calendar
  nl: Google Calendar
  pl: kalendarz Google
  pt: Google Calendar
  ro: Google Calendar
  sk: Kalendár Google
  sl: Google Koledar
  sv: Google Kalender
  see: digital calendar
  broader: digital calendar

Google Forms:
  bg: Google Forms
  cs: Formuláře Google
  da: Google Forms
  de: Google Forms
  el: Google Forms
  en: Google Forms
  es: Google Forms
  et: Google Forms
  fi: Google Forms
  fr: Google Forms
  ga: Google Forms
  hr: Google Forms
  hu: Google Űrlapok
  it: Google Forms
  lt: Google Forms
  lv: Google Forms
  mt: Google Forms
  nl: Google Forms
  pl: Formularze Google
  pt: Google Forms
  ro: Google Forms
  sk: Formuláre Google
  sl: Google Forms
  sv: Google Forms
  see: online form
  broader: online form

Photoshop:
  bg: Photoshop
  cs: Photoshop
  da: Photoshop
  de: Photoshop
  el: Photoshop
  en: Photoshop
  es: Photoshop
  et: Photoshop
  fi: Photoshop
  fr: Photoshop
  ga: Photoshop
  hr: Photoshop
  hu: Photoshop
  it: Photoshop
  lt: Photoshop
  lv: Photoshop
  mt: Photoshop
  nl: Photoshop
  pl: Photoshop
  pt: Photoshop
  ro: Photoshop
  sk: Photoshop
  sl: Photoshop
  sv: Photoshop
  see: photo editing, image processing, graphic design
  broader: photo editing

marketing automation:
  bg: маркетингова автоматизация
  cs: automatizace marketingu
  da: marketing automation
  de: Marketing-Automation
  el: αυτοματοποίηση μάρκετινγκ
  en: marketing automation
  es: automatización de marketing
  et: turunduse automatiseerimine
  fi: markkinoinnin automaatio
  fr: automatisation du marketing
  ga: uathoibriú margaíochta
  hr: automatizacija marketinga
  hu: marketing automatizáció
  it: marketing automation
  lt: rinkodaros automatizavimas
  lv: mārketinga automatizācija
  mt: marketing automation
  nl: marketingautomatisering
  pl: automatyzacja marketingu
  pt: automação de marketing
  ro: automatizare marketing
  sk: automatizácia marketingu
  sl: avtomatizacija trženja
  sv: marketing automation
  see: marketing software
  broader: marketing software

extranet:
  bg: екстранет
  cs: extranet
  da: ekstranet
  de: Extranet
  el: extranet
  en: extranet
  es: extranet
  et: ekstranet
  fi: ekstranet
  fr: extranet
  ga: eislíon
  hr: ekstranet
  hu: extranet
  it: extranet
  lt: ekstranetas
  lv: ārtīkls
  mt: extranet
  nl: extranet
  pl: ekstranet
  pt: extranet
  ro: extranet
  sk: extranet
  sl: ekstranet
  sv: extranät
  see: web portal

licence management:
  bg: управление на лицензи
  cs: správa licencí
  da: licensstyring
  de: Lizenzverwaltung, Lizenzmanagement
  el: διαχείριση αδειών λογισμικού
  en: licence management, license management
  es: gestión de licencias
  et: litsentsihaldus
  fi: lisenssinhallinta
  fr: gestion des licences
  ga: bainistíocht ceadúnas
  hr: upravljanje licencama
  hu: licenckezelés
  it: gestione delle licenze
  lt: licencijų valdymas
  lv: licenču pārvaldība
  mt: ġestjoni tal-liċenzji
  nl: licentiebeheer
  pl: zarządzanie licencjami
  pt: gestão de licenças
  ro: gestionarea licențelor
  sk: správa licencií
  sl: upravljanje licenc
  sv: licenshantering
  see: software licence

licence key:
  bg: лицензен ключ
  cs: licenční klíč
  da: licensnøgle
  de: Lizenzschlüssel
  el: κλειδί άδειας χρήσης
  en: licence key, license key
  es: clave de licencia
  et: litsentsivõti
  fi: lisenssiavain
  fr: clé de licence
  ga: eochair cheadúnais
  hr: licencni ključ
  hu: licenckulcs
  it: chiave di licenza
  lt: licencijos raktas
  lv: licences atslēga
  mt: ċavetta tal-liċenzja
  nl: licentiesleutel, licentiecode
  pl: klucz licencyjny
  pt: chave de licença
  ro: cheie de licență
  sk: licenčný kľúč
  sl: licenčni ključ
  sv: licensnyckel
  see: software licence

rendering:
  bg: рендериране
  cs: renderování
  da: rendering
  de: Rendering
  el: φωτοαπόδοση
  en: rendering
  es: renderizado
  et: renderdamine
  fi: renderöinti
  fr: rendu 3D
  ga: rindreáil
  hr: renderiranje
  hu: renderelés
  it: rendering
  lt: renderinimas
  lv: renderēšana
  mt: rendering
  nl: rendering
  pl: renderowanie
  pt: renderização
  ro: randare
  sk: renderovanie
  sl: renderiranje
  sv: rendering
  see: video editing

transcoding:
  bg: транскодиране
  cs: transkódování
  da: transkodning
  de: Transkodierung
  el: διακωδικοποίηση
  en: transcoding
  es: transcodificación
  et: transkodeerimine
  fi: transkoodaus
  fr: transcodage
  ga: traschódú
  hr: transkodiranje
  hu: átkódolás
  it: transcodifica
  lt: perkodavimas
  lv: pārkodēšana
  mt: transcoding
  nl: transcodering
  pl: transkodowanie
  pt: transcodificação
  ro: transcodare
  sk: transkódovanie
  sl: prekodiranje
  sv: transkodning
  see: video streaming, video editing

web3:
  bg: web3
  cs: web3
  da: web3
  de: Web3
  el: web3
  en: web3
  es: web3
  et: web3
  fi: web3
  fr: web3
  ga: web3
  hr: web3
  hu: web3
  it: web3
  lt: web3
  lv: web3
  mt: web3
  nl: web3
  pl: web3
  pt: web3
  ro: web3
  sk: web3
  sl: web3
  sv: web3
  see: blockchain

media literacy:
  bg: медийна грамотност
  cs: mediální gramotnost
  da: mediekendskab
  de: Medienkompetenz
  el: γραμματισμός στα μέσα
  en: media literacy
  es: alfabetización mediática
  et: meediapädevus
  fi: medialukutaito
  fr: éducation aux médias
  ga: litearthacht sna meáin
  hr: medijska pismenost
  hu: médiaműveltség
  it: alfabetizzazione mediatica
  lt: medijų raštingumas
  lv: medijpratība
  mt: litteriżmu medjatiku
  nl: mediawijsheid
  pl: edukacja medialna
  pt: literacia mediática
  ro: educație media
  sk: mediálna gramotnosť
  sl: medijska pismenost
  sv: mediekunnighet
  see: digital skills

COBOL:
  bg: COBOL
  cs: COBOL
  da: COBOL
  de: COBOL
  el: COBOL
  en: COBOL
  es: COBOL
  et: COBOL
  fi: COBOL
  fr: COBOL
  ga: COBOL
  hr: COBOL
  hu: COBOL
  it: COBOL
  lt: COBOL
  lv: COBOL
  mt: COBOL
  nl: COBOL
  pl: COBOL
  pt: COBOL
  ro: COBOL
  sk: COBOL
  sl: COBOL
  sv: COBOL
  see: programming language, legacy system
  broader: programming language

application modernisation:
  bg: модернизация на приложения
  cs: modernizace aplikací
  da: applikationsmodernisering
  de: Anwendungsmodernisierung
  el: εκσυγχρονισμός εφαρμογών
  en: application modernisation, modernisation of applications
  es: modernización de aplicaciones
  et: rakenduste moderniseerimine
  fi: sovellusten modernisointi
  fr: modernisation des applications
  ga: nuachóiriú feidhmchlár
  hr: modernizacija aplikacija
  hu: alkalmazásmodernizáció
  it: modernizzazione applicativa
  lt: programų modernizavimas
  lv: lietotņu modernizācija
  mt: modernizzazzjoni tal-applikazzjonijiet
  nl: applicatiemodernisering
  pl: modernizacja aplikacji
  pt: modernização de aplicações
  ro: modernizarea aplicațiilor
  sk: modernizácia aplikácií
  sl: modernizacija aplikacij
  sv: applikationsmodernisering
  see: legacy system

screen reader:
  bg: екранен четец
  cs: čtečka obrazovky
  da: skærmlæser
  de: Screenreader
  el: αναγνώστης οθόνης
  en: screen reader
  es: lector de pantalla
  et: ekraanilugeja
  fi: ruudunlukija
  fr: lecteur d'écran
  ga: léitheoir scáileáin
  hr: čitač zaslona
  hu: képernyőolvasó
  it: lettore di schermo
  lt: ekrano skaitytuvas
  lv: ekrāna lasītājs
  mt: qarrej tal-iskrin
  nl: schermlezer
  pl: czytnik ekranu
  pt: leitor de ecrã
  ro: cititor de ecran
  sk: čítačka obrazovky
  sl: bralnik zaslona
  sv: skärmläsare
  see: digital accessibility

cPanel:
  bg: cPanel
  cs: cPanel
  da: cPanel
  de: cPanel
  el: cPanel
  en: cPanel
  es: cPanel
  et: cPanel
  fi: cPanel
  fr: cPanel
  ga: cPanel
  hr: cPanel
  hu: cPanel
  it: cPanel
  lt: cPanel
  lv: cPanel
  mt: cPanel
  nl: cPanel
  pl: cPanel
  pt: cPanel
  ro: cPanel
  sk: cPanel
  sl: cPanel
  sv: cPanel
  see: admin panel
  broader: admin panel

Plesk:
  bg: Plesk
  cs: Plesk
  da: Plesk
  de: Plesk
  el: Plesk
  en: Plesk
  es: Plesk
  et: Plesk
  fi: Plesk
  fr: Plesk
  ga: Plesk
  hr: Plesk
  hu: Plesk
  it: Plesk
  lt: Plesk
  lv: Plesk
  mt: Plesk
  nl: Plesk
  pl: Plesk
  pt: Plesk
  ro: Plesk
  sk: Plesk
  sl: Plesk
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
  ga: Wix
  hr: Wix
  hu: Wix
  it: Wix
  lt: Wix
  lv: Wix
  mt: Wix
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
  bg: SonarQube
  cs: SonarQube
  da: SonarQube
  de: SonarQube
  el: SonarQube
  en: SonarQube
  es: SonarQube
  et: SonarQube
  fi: SonarQube
  fr: SonarQube
  ga: SonarQube
  hr: SonarQube
  hu: SonarQube
  it: SonarQube
  lt: SonarQube
  lv: SonarQube
  mt: SonarQube
  nl: SonarQube
  pl: SonarQube
  pt: SonarQube
  ro: SonarQube
  sk: SonarQube
  sl: SonarQube
  sv: SonarQube
  see: static code analysis, code review
  broader: static code analysis

scientific computing:
  bg: научни изчисления
  cs: vědecké výpočty
  da: videnskabelige beregninger
  de: wissenschaftliches Rechnen
  el: επιστημονικοί υπολογισμοί
  en: scientific computing
  es: computación científica
  et: teadusarvutused
  fi: tieteellinen laskenta
  fr: calcul scientifique
  ga: ríomhaireacht eolaíoch
  hr: znanstveno računanje
  hu: tudományos számítás
  it: calcolo scientifico
  lt: moksliniai skaičiavimai
  lv: zinātniskā skaitļošana
  mt: komputazzjoni xjentifika
  nl: wetenschappelijk rekenen
  pl: obliczenia naukowe
  pt: computação científica
  ro: calcul științific
  sk: vedecké výpočty
  sl: znanstveno računanje
  sv: vetenskapliga beräkningar
  see: high-performance computing, scientific software

hybrid work:
  bg: хибридна работа
  cs: hybridní práce
  da: hybridarbejde
  de: hybrides Arbeiten
  el: υβριδική εργασία
  en: hybrid work
  es: trabajo híbrido
  et: hübriidtöö
  fi: hybridityö
  fr: travail hybride
  ga: obair hibrideach
  hr: hibridni rad
  hu: hibrid munkavégzés
  it: lavoro ibrido
  lt: hibridinis darbas
  lv: hibrīddarbs
  mt: xogħol ibridu
  nl: hybride werken
  pl: praca hybrydowa
  pt: trabalho híbrido
  ro: muncă hibridă
  sk: hybridná práca
  sl: hibridno delo
  sv: hybridarbete
  see: remote work

reverse proxy:
  bg: обратно прокси
  cs: reverzní proxy
  da: reverse proxy
  de: Reverse Proxy
  el: reverse proxy
  en: reverse proxy
  es: proxy inverso
  et: pöördproksi
  fi: käänteinen välityspalvelin
  fr: proxy inverse
  ga: reverse proxy
  hr: obrnuti proxy
  hu: fordított proxy
  it: reverse proxy
  lt: reverse proxy
  lv: reversais starpniekserveris
  mt: reverse proxy
  nl: reverse proxy
  pl: odwrotne proxy
  pt: proxy inverso
  ro: proxy invers
  sk: reverzné proxy
  sl: reverse proxy
  sv: omvänd proxy
  see: proxy server
  broader: proxy server

static IP address:
  bg: статичен IP адрес
  cs: pevná IP adresa, statická IP
  da: fast IP-adresse
  de: feste IP, statische IP
  el: στατική IP
  en: static IP, fixed IP
  es: IP fija
  et: staatiline IP-aadress
  fi: kiinteä IP-osoite
  fr: IP fixe, adresse IP fixe
  ga: seoladh IP statach
  hr: statička IP adresa
  hu: fix IP-cím
  it: IP statico
  lt: statinis IP adresas
  lv: statiska IP adrese
  mt: indirizz IP statiku
  nl: vast IP-adres
  pl: stałe IP
  pt: IP fixo
  ro: IP static, IP fix
  sk: pevná IP adresa, statická IP
  sl: statični IP naslov
  sv: fast IP-adress
  see: IP address
  broader: IP address

SMS gateway:
  bg: SMS шлюз
  cs: SMS brána
  da: SMS gateway
  de: SMS-Gateway
  el: πύλη SMS
  en: SMS gateway
  es: pasarela SMS
  et: SMS-lüüs
  fi: SMS-yhdyskäytävä
  fr: passerelle SMS
  ga: geata SMS
  hr: SMS gateway
  hu: SMS-átjáró
  it: gateway SMS
  lt: SMS šliuzas
  lv: SMS vārteja
  mt: SMS gateway
  nl: sms-gateway
  pl: bramka SMS
  pt: SMS gateway
  ro: SMS gateway
  sk: SMS brána
  sl: SMS prehod
  sv: SMS gateway
  see: text message
  broader: text message

SIP:
  bg: ?SIP
  cs: ?SIP
  da: ?SIP
  de: SIP
  el: ?SIP
  en: SIP
  es: SIP
  et: ?SIP
  fi: ?SIP
  fr: SIP
  ga: ?SIP
  hr: ?SIP
  hu: ?SIP
  it: SIP
  lt: ?SIP
  lv: ?SIP
  mt: ?SIP
  nl: SIP
  pl: SIP
  pt: SIP
  ro: ?SIP
  sk: ?SIP
  sl: ?SIP
  sv: ?SIP
  see: internet telephony
  broader: internet telephony

webmail:
  bg: уеб поща
  cs: webmail
  da: webmail
  de: Webmail
  el: webmail
  en: webmail
  es: correo web, webmail
  et: veebimeil
  fi: selainposti
  fr: webmail
  ga: ríomhphost gréasáin
  hr: webmail
  hu: webmail
  it: webmail
  lt: žiniatinklio paštas
  lv: tīmekļa pasts
  mt: webmail
  nl: webmail
  pl: webmail
  pt: webmail
  ro: webmail
  sk: webmail
  sl: spletna pošta
  sv: webbmejl
  see: email
  broader: email

transactional email:
  bg: транзакционни имейли
  cs: transakční e-maily
  da: transaktionsmails
  de: Transaktionsmails, Transaktions-E-Mails
  el: συναλλακτικά email
  en: transactional email
  es: correo transaccional
  et: tehingumeilid
  fi: transaktioviestit
  fr: e-mails transactionnels
  ga: ríomhphost idirbheartaíochta
  hr: transakcijska e-pošta
  hu: tranzakciós e-mail
  it: email transazionali
  lt: transakciniai laiškai
  lv: transakciju e-pasti
  mt: emails tranżazzjonali
  nl: transactionele e-mail
  pl: e-maile transakcyjne
  pt: emails transacionais
  ro: e-mailuri tranzacționale
  sk: transakčné e-maily
  sl: transakcijska e-pošta
  sv: transaktionsmejl
  see: mail server, email
  broader: email
  see en: SMTP relay

Telegram:
  bg: ?Telegram
  cs: ?Telegram
  da: ?Telegram
  de: Telegram
  el: ?Telegram
  en: Telegram
  es: Telegram
  et: ?Telegram
  fi: ?Telegram
  fr: Telegram
  ga: ?Telegram
  hr: ?Telegram
  hu: ?Telegram
  it: Telegram
  lt: ?Telegram
  lv: ?Telegram
  mt: ?Telegram
  nl: Telegram
  pl: Telegram
  pt: Telegram
  ro: Telegram
  sk: ?Telegram
  sl: ?Telegram
  sv: ?Telegram
  see: instant messaging
  broader: instant messaging

online community:
  bg: онлайн общност
  cs: online komunita
  da: onlinefællesskab
  de: Online-Community
  el: διαδικτυακή κοινότητα
  en: online community
  es: comunidad online
  et: veebikogukond
  fi: verkkoyhteisö
  fr: communauté en ligne
  ga: pobal ar líne
  hr: internetska zajednica
  hu: online közösség
  it: comunità online
  lt: interneto bendruomenė
  lv: tiešsaistes kopiena
  mt: komunità onlajn
  nl: online gemeenschap
  pl: społeczność internetowa
  pt: comunidade online
  ro: comunitate online
  sk: online komunita
  sl: spletna skupnost
  sv: nätgemenskap
  see: online forum

virtual private cloud:
  bg: виртуален частен облак, VPC
  cs: virtuální privátní cloud, VPC
  da: virtuel privat cloud, VPC
  de: VPC
  el: εικονικό ιδιωτικό νέφος, VPC
  en: virtual private cloud, VPC
  es: nube privada virtual, VPC
  et: virtuaalne privaatpilv, VPC
  fi: virtuaalinen yksityinen pilvi, VPC
  fr: cloud privé virtuel, VPC
  ga: VPC
  hr: virtualni privatni oblak, VPC
  hu: virtuális magánfelhő, VPC
  it: cloud privato virtuale, VPC
  lt: virtualus privatus debesis, VPC
  lv: virtuālais privātais mākonis, VPC
  mt: VPC
  nl: VPC
  pl: wirtualna chmura prywatna, VPC
  pt: nuvem privada virtual, VPC
  ro: cloud privat virtual, VPC
  sk: virtuálny privátny cloud, VPC
  sl: navidezni zasebni oblak, VPC
  sv: virtuellt privat moln, VPC
  see: virtual network, software-defined networking
  broader: virtual network

WireGuard:
  bg: WireGuard
  cs: WireGuard
  da: WireGuard
  de: WireGuard
  el: WireGuard
  en: WireGuard
  es: WireGuard
  et: WireGuard
  fi: WireGuard
  fr: WireGuard
  ga: WireGuard
  hr: WireGuard
  hu: WireGuard
  it: WireGuard
  lt: WireGuard
  lv: WireGuard
  mt: WireGuard
  nl: WireGuard
  pl: WireGuard
  pt: WireGuard
  ro: WireGuard
  sk: WireGuard
  sl: WireGuard
  sv: WireGuard
  see: virtual private network
  broader: virtual private network

SASE:
  bg: ?SASE
  cs: ?SASE
  da: ?SASE
  de: ?SASE
  el: ?SASE
  en: SASE, secure access service edge
  es: ?SASE
  et: ?SASE
  fi: ?SASE
  fr: ?SASE
  ga: ?SASE
  hr: ?SASE
  hu: ?SASE
  it: ?SASE
  lt: ?SASE
  lv: ?SASE
  mt: ?SASE
  nl: ?SASE
  pl: ?SASE
  pt: ?SASE
  ro: ?SASE
  sk: ?SASE
  sl: ?SASE
  sv: ?SASE
  see: zero trust, SD-WAN, network security
  broader: network security

campus network:
  bg: кампус мрежа
  cs: kampusová síť
  da: campusnetværk
  de: Campus-Netzwerk, ?Campusnetz
  el: δίκτυο πανεπιστημιούπολης
  en: campus network
  es: red de campus
  et: ülikoolilinnaku võrk
  fi: kampusverkko
  fr: réseau de campus
  ga: líonra campais
  hr: kampusna mreža
  hu: campushálózat, campushálózatok
  it: rete di campus
  lt: universiteto miestelio tinklas
  lv: kampusa tīkls
  mt: network tal-kampus
  nl: campusnetwerk
  pl: sieć kampusowa
  pt: rede de campus
  ro: rețea de campus
  sk: kampusová sieť
  sl: kampusno omrežje
  sv: campusnät
  see: local area network, private mobile network, research network
  broader: computer network

Sigfox:
  bg: Sigfox
  cs: Sigfox
  da: Sigfox
  de: Sigfox
  el: Sigfox
  en: Sigfox
  es: Sigfox
  et: Sigfox
  fi: Sigfox
  fr: Sigfox
  ga: Sigfox
  hr: Sigfox
  hu: Sigfox
  it: Sigfox
  lt: Sigfox
  lv: Sigfox
  mt: Sigfox
  nl: Sigfox
  pl: Sigfox
  pt: Sigfox
  ro: Sigfox
  sk: Sigfox
  sl: Sigfox
  sv: Sigfox
  see: LPWAN, LoRaWAN
  broader: LPWAN

Modbus:
  bg: Modbus
  cs: Modbus
  da: Modbus
  de: Modbus
  el: Modbus
  en: Modbus
  es: Modbus
  et: Modbus
  fi: Modbus
  fr: Modbus
  ga: Modbus
  hr: Modbus
  hu: Modbus
  it: Modbus
  lt: Modbus
  lv: Modbus
  mt: Modbus
  nl: Modbus
  pl: Modbus
  pt: Modbus
  ro: Modbus
  sk: Modbus
  sl: Modbus
  sv: Modbus
  see: IoT protocol, OPC UA
  broader: IoT protocol

single-board computer:
  bg: едноплатков компютър
  cs: jednodeskový počítač
  da: enkeltkortcomputer
  de: Einplatinencomputer
  el: υπολογιστής μονής πλακέτας
  en: single-board computer
  es: ordenador monoplaca
  et: monoplaatarvuti
  fi: yhden piirilevyn tietokone
  fr: nano-ordinateur
  ga: ríomhaire aonchláir
  hr: jednopločno računalo
  hu: egykártyás számítógép
  it: computer a scheda singola
  lt: vienos plokštės kompiuteris
  lv: vienplates dators
  mt: single-board computer
  nl: singleboardcomputer
  pl: komputer jednopłytkowy
  pt: computador de placa única
  ro: computer monoplacă
  sk: jednodoskový počítač
  sl: enoploščni računalnik
  sv: enkortsdator
  see: microcontroller

FPGA:
  bg: FPGA
  cs: FPGA
  da: FPGA
  de: FPGA
  el: FPGA
  en: FPGA
  es: FPGA
  et: FPGA
  fi: FPGA
  fr: FPGA
  ga: FPGA
  hr: FPGA
  hu: FPGA
  it: FPGA
  lt: FPGA
  lv: FPGA
  mt: FPGA
  nl: FPGA
  pl: FPGA
  pt: FPGA
  ro: FPGA
  sk: FPGA
  sl: FPGA
  sv: FPGA
  see: processor, graphics processor

accelerometer:
  bg: акселерометър
  cs: akcelerometr
  da: accelerometer
  de: Beschleunigungssensor
  el: επιταχυνσιόμετρο
  en: accelerometer
  es: acelerómetro
  et: kiirendusandur
  fi: kiihtyvyysanturi
  fr: accéléromètre
  ga: méadar luasghéaraithe
  hr: akcelerometar
  hu: gyorsulásmérő
  it: accelerometro
  lt: akcelerometras
  lv: akselerometrs
  mt: aċċellerometru
  nl: versnellingsmeter
  pl: akcelerometr
  pt: acelerómetro
  ro: accelerometru
  sk: akcelerometer
  sl: pospeškometer
  sv: accelerometer
  see: sensor, vibration sensor
  broader: sensor

parking sensor:
  bg: сензор за паркиране
  cs: parkovací senzor
  da: parkeringssensor
  de: Parksensor
  el: αισθητήρας στάθμευσης
  en: parking sensor
  es: sensor de aparcamiento
  et: parkimisandur
  fi: pysäköintianturi
  fr: capteur de stationnement
  ga: braiteoir páirceála
  hr: parkirni senzor
  hu: parkolószenzor
  it: sensore di parcheggio
  lt: parkavimo jutiklis
  lv: stāvvietas sensors
  mt: sensur tal-parkeġġ
  nl: parkeersensor
  pl: czujnik parkowania
  pt: sensor de estacionamento
  ro: senzor de parcare
  sk: parkovací senzor
  sl: parkirni senzor
  sv: parkeringssensor
  see: sensor, traffic sensor
  broader: sensor

crowdsourced data:
  bg: краудсорсинг данни
  cs: crowdsourcingová data
  da: crowdsourcede data
  de: Crowdsourcing-Daten
  el: δεδομένα πληθοπορισμού
  en: crowdsourced data
  es: datos colaborativos
  et: ühisloome andmed
  fi: joukkoistettu data
  fr: données participatives
  ga: sonraí sluafhoinsithe
  hr: crowdsourcing podaci
  hu: közösségi adatgyűjtés
  it: dati partecipativi
  lt: sutelktiniai duomenys
  lv: kolektīvi iegūti dati
  mt: data minn crowdsourcing
  nl: crowdsourced data
  pl: dane społecznościowe
  pt: dados colaborativos
  ro: date din crowdsourcing
  sk: crowdsourcingové údaje
  sl: množično zbrani podatki
  sv: crowdsourcad data
  see: citizen sensing

email alias:
  bg: имейл псевдоним
  cs: e-mailový alias
  da: mailalias
  de: E-Mail-Alias
  el: ψευδώνυμο email
  en: email alias
  es: alias de correo
  et: e-posti alias
  fi: sähköpostialias
  fr: alias d'e-mail
  ga: ailias ríomhphoist
  hr: alias e-pošte
  hu: e-mail-alias
  it: alias email
  lt: el. pašto pseudonimas
  lv: e-pasta aizstājvārds
  mt: alias tal-email
  nl: e-mailalias
  pl: alias e-mail
  pt: alias de email
  ro: alias de e-mail
  sk: e-mailový alias
  sl: e-poštni vzdevek
  sv: e-postalias
  see: email forwarding

smishing:
  bg: смишинг
  cs: podvodná SMS
  da: smishing
  de: Smishing
  el: smishing
  en: smishing, fake SMS
  es: SMS falso, smishing
  et: petusõnum
  fi: smishing
  fr: SMS frauduleux
  ga: smishing
  hr: lažni SMS
  hu: csaló SMS
  it: smishing, SMS truffa
  lt: smishing
  lv: smikšķerēšana
  mt: smishing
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
  el: ψεύτικο ηλεκτρονικό κατάστημα
  en: fake shop
  es: tienda falsa
  et: libapood
  fi: valeverkkokauppa
  fr: faux site marchand
  ga: siopa bréige
  hr: lažni webshop
  hu: kamu webshop
  it: negozio online falso
  lt: netikra parduotuvė
  lv: viltus interneta veikals
  mt: ħanut falz
  nl: nepwebshop
  pl: fałszywy sklep
  pt: loja falsa
  ro: magazin online fals
  sk: falošný e-shop
  sl: lažna spletna trgovina
  sv: bluffbutik
  see: online fraud
  broader: online fraud

ethical hacker:
  bg: етичен хакер
  cs: etický hacker
  da: etisk hacker
  de: ethischer Hacker
  el: ηθικός χάκερ
  en: ethical hacker, ethical hacking
  es: hacker ético
  et: eetiline häkker
  fi: valkohattuhakkeri
  fr: hacker éthique
  ga: haiceálaí eiticiúil
  hr: etički haker
  hu: etikus hacker
  it: ethical hacker, hacker etico
  lt: etiškas programišius
  lv: ētiskais hakeris
  mt: hacker etiku
  nl: ethisch hacker
  pl: etyczny haker
  pt: hacker ético
  ro: hacker etic
  sk: etický hacker
  sl: etični heker
  sv: etisk hackare
  see: penetration test, hacker

red teaming:
  bg: red teaming, red team
  cs: red teaming, red team
  da: red teaming, red team
  de: Red Teaming, Angriffssimulation
  el: red teaming, red team
  en: red teaming, red team, attack simulation
  es: red team, simulación de ataques
  et: red teaming, red team
  fi: red teaming, red team
  fr: red team, simulation d'attaque
  ga: red teaming, red team
  hr: red teaming, red team
  hu: red teaming, red team
  it: red team, simulazione di attacco
  lt: red teaming, red team
  lv: red teaming, red team
  mt: red teaming, red team
  nl: red teaming, aanvalssimulatie
  pl: red teaming, symulacja ataku
  pt: red teaming, red team
  ro: red teaming, red team
  sk: red teaming, red team
  sl: red teaming, red team
  sv: red teaming, red team
  see: penetration test
  broader: penetration test

threat detection:
  bg: откриване на заплахи
  cs: detekce hrozeb
  da: trusselsdetektion
  de: Bedrohungserkennung
  el: ανίχνευση απειλών
  en: threat detection
  es: detección de amenazas
  et: ohtude tuvastamine
  fi: uhkien havaitseminen
  fr: détection des menaces
  ga: brath bagairtí
  hr: otkrivanje prijetnji
  hu: fenyegetésészlelés
  it: rilevamento delle minacce
  lt: grėsmių aptikimas
  lv: draudu atklāšana
  mt: detezzjoni tat-theddid
  nl: dreigingsdetectie
  pl: wykrywanie zagrożeń
  pt: deteção de ameaças
  ro: detectarea amenințărilor
  sk: detekcia hrozieb
  sl: zaznavanje groženj
  sv: hotdetektering
  see: security monitoring, intrusion detection
  broader: security monitoring

air gap:
  bg: air gap
  cs: air gap
  da: air gap
  de: Air Gap, physisch getrenntes Netz
  el: air gap
  en: air gap, air-gapped
  es: air gap, red aislada físicamente
  et: air gap
  fi: air gap
  fr: air gap, réseau isolé physiquement
  ga: air gap
  hr: air gap
  hu: air gap
  it: air gap
  lt: air gap
  lv: air gap
  mt: air gap
  nl: air gap
  pl: air gap
  pt: air gap
  ro: air gap
  sk: air gap
  sl: air gap
  sv: air gap
  see: network security, immutable backup

customer-managed keys:
  bg: BYOK
  cs: BYOK
  da: BYOK
  de: BYOK, kundenverwaltete Schlüssel, eigene Schlüssel verwalten
  el: BYOK
  en: customer-managed keys, bring your own key, BYOK
  es: BYOK, claves gestionadas por el cliente
  et: BYOK
  fi: BYOK
  fr: BYOK, clés gérées par le client
  ga: BYOK
  hr: BYOK
  hu: BYOK
  it: BYOK, chiavi gestite dal cliente
  lt: BYOK
  lv: BYOK
  mt: BYOK
  nl: BYOK, door klant beheerde sleutels
  pl: BYOK, klucze zarządzane przez klienta
  pt: BYOK
  ro: BYOK
  sk: BYOK
  sl: BYOK
  sv: BYOK
  see: key management, encryption at rest
  broader: key management

managed detection and response:
  bg: ?MDR
  cs: ?MDR
  da: ?MDR
  de: ?MDR
  el: ?MDR
  en: managed detection and response, ?MDR
  es: ?MDR
  et: ?MDR
  fi: ?MDR
  fr: ?MDR
  ga: ?MDR
  hr: ?MDR
  hu: ?MDR
  it: ?MDR
  lt: ?MDR
  lv: ?MDR
  mt: ?MDR
  nl: ?MDR
  pl: ?MDR
  pt: ?MDR
  ro: ?MDR
  sk: ?MDR
  sl: ?MDR
  sv: ?MDR
  see: security monitoring
  broader: security monitoring

operational resilience:
  bg: оперативна устойчивост
  cs: provozní odolnost
  da: operationel modstandsdygtighed
  de: operationale Resilienz
  el: επιχειρησιακή ανθεκτικότητα
  en: operational resilience
  es: resiliencia operativa
  et: tegevuskerksus
  fi: toiminnallinen häiriönsietokyky
  fr: résilience opérationnelle
  ga: athléimneacht oibríochtúil
  hr: operativna otpornost
  hu: működési reziliencia
  it: resilienza operativa
  lt: veiklos atsparumas
  lv: darbības noturība
  mt: reżiljenza operazzjonali
  nl: operationele weerbaarheid
  pl: odporność operacyjna
  pt: resiliência operacional
  ro: reziliență operațională
  sk: prevádzková odolnosť
  sl: operativna odpornost
  sv: operativ motståndskraft
  see: resilience
  broader: resilience

cyber warfare:
  bg: кибервойна
  cs: kybernetická válka
  da: cyberkrig
  de: Cyberkrieg
  el: κυβερνοπόλεμος
  en: cyber warfare
  es: ciberguerra
  et: kübersõda
  fi: kybersota
  fr: cyberguerre
  ga: cibearchogaíocht
  hr: kibernetički rat
  hu: kiberháború
  it: guerra cibernetica
  lt: kibernetinis karas
  lv: kiberkarš
  mt: gwerra ċibernetika
  nl: cyberoorlog
  pl: cyberwojna
  pt: ciberguerra
  ro: război cibernetic
  sk: kybernetická vojna
  sl: kibernetska vojna
  sv: cyberkrig
  see: cyber defence

reCAPTCHA:
  bg: reCAPTCHA
  cs: reCAPTCHA
  da: reCAPTCHA
  de: reCAPTCHA
  el: reCAPTCHA
  en: reCAPTCHA
  es: reCAPTCHA
  et: reCAPTCHA
  fi: reCAPTCHA
  fr: reCAPTCHA
  ga: reCAPTCHA
  hr: reCAPTCHA
  hu: reCAPTCHA
  it: reCAPTCHA
  lt: reCAPTCHA
  lv: reCAPTCHA
  mt: reCAPTCHA
  nl: reCAPTCHA
  pl: reCAPTCHA
  pt: reCAPTCHA
  ro: reCAPTCHA
  sk: reCAPTCHA
  sl: reCAPTCHA
  sv: reCAPTCHA
  see: CAPTCHA, bot protection
  broader: CAPTCHA

storage area network:
  bg: SAN мрежа
  cs: síť SAN
  da: storage area network
  de: Speichernetzwerk
  el: δίκτυο SAN
  en: storage area network
  es: red de área de almacenamiento
  et: salvestusvõrk
  fi: tallennusverkko
  fr: réseau de stockage
  ga: storage area network
  hr: SAN mreža
  hu: tárolóhálózat
  it: storage area network
  lt: SAN tinklas
  lv: SAN tīkls
  mt: storage area network
  nl: opslagnetwerk
  pl: sieć pamięci masowej
  pt: rede de armazenamento
  ro: rețea de stocare
  sk: sieť SAN
  sl: pomnilniško omrežje
  sv: lagringsnätverk
  see: network storage
  broader: network storage

Synology:
  bg: Synology
  cs: Synology
  da: Synology
  de: Synology
  el: Synology
  en: Synology
  es: Synology
  et: Synology
  fi: Synology
  fr: Synology
  ga: Synology
  hr: Synology
  hu: Synology
  it: Synology
  lt: Synology
  lv: Synology
  mt: Synology
  nl: Synology
  pl: Synology
  pt: Synology
  ro: Synology
  sk: Synology
  sl: Synology
  sv: Synology
  see: network storage
  broader: network storage

LTO:
  bg: LTO
  cs: LTO
  da: LTO
  de: LTO
  el: LTO
  en: LTO
  es: LTO
  et: LTO
  fi: LTO
  fr: LTO
  ga: LTO
  hr: LTO
  hu: LTO
  it: LTO
  lt: LTO
  lv: LTO
  mt: LTO
  nl: LTO
  pl: LTO
  pt: LTO
  ro: LTO
  sk: LTO
  sl: LTO
  sv: LTO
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
  fi: levyjärjestelmä
  fr: baie de disques
  ga: eagar dioscaí
  hr: diskovno polje
  hu: lemeztömb
  it: array di dischi
  lt: diskų masyvas
  lv: disku masīvs
  mt: disk array
  nl: schijfarray
  pl: macierz dyskowa
  pt: matriz de discos
  ro: matrice de discuri
  sk: diskové pole
  sl: diskovno polje
  sv: diskarray
  see: data storage, hard disk
  broader: data storage

NVMe:
  bg: NVMe
  cs: NVMe
  da: NVMe
  de: NVMe
  el: NVMe
  en: NVMe
  es: NVMe
  et: NVMe
  fi: NVMe
  fr: NVMe
  ga: NVMe
  hr: NVMe
  hu: NVMe
  it: NVMe
  lt: NVMe
  lv: NVMe
  mt: NVMe
  nl: NVMe
  pl: NVMe
  pt: NVMe
  ro: NVMe
  sk: NVMe
  sl: NVMe
  sv: NVMe
  see: SSD, block storage
  broader: SSD

MinIO:
  bg: MinIO
  cs: MinIO
  da: MinIO
  de: MinIO
  el: MinIO
  en: MinIO
  es: MinIO
  et: MinIO
  fi: MinIO
  fr: MinIO
  ga: MinIO
  hr: MinIO
  hu: MinIO
  it: MinIO
  lt: MinIO
  lv: MinIO
  mt: MinIO
  nl: MinIO
  pl: MinIO
  pt: MinIO
  ro: MinIO
  sk: MinIO
  sl: MinIO
  sv: MinIO
  see: object storage, Ceph
  broader: object storage

WeTransfer:
  bg: WeTransfer
  cs: WeTransfer
  da: WeTransfer
  de: WeTransfer
  el: WeTransfer
  en: WeTransfer
  es: WeTransfer
  et: WeTransfer
  fi: WeTransfer
  fr: WeTransfer
  ga: WeTransfer
  hr: WeTransfer
  hu: WeTransfer
  it: WeTransfer
  lt: WeTransfer
  lv: WeTransfer
  mt: WeTransfer
  nl: WeTransfer
  pl: WeTransfer
  pt: WeTransfer
  ro: WeTransfer
  sk: WeTransfer
  sl: WeTransfer
  sv: WeTransfer
  see: file transfer
  broader: file transfer

SQL Server:
  bg: SQL Server
  cs: SQL Server
  da: SQL Server
  de: SQL Server
  el: SQL Server
  en: SQL Server
  es: SQL Server
  et: SQL Server
  fi: SQL Server
  fr: SQL Server
  ga: SQL Server
  hr: SQL Server
  hu: SQL Server
  it: SQL Server
  lt: SQL Server
  lv: SQL Server
  mt: SQL Server
  nl: SQL Server
  pl: SQL Server
  pt: SQL Server
  ro: SQL Server
  sk: SQL Server
  sl: SQL Server
  sv: SQL Server
  see: relational database
  broader: relational database

Oracle:
  bg: Oracle
  cs: Oracle
  da: Oracle
  de: Oracle
  el: Oracle
  en: Oracle
  es: Oracle
  et: Oracle
  fi: Oracle
  fr: Oracle
  ga: Oracle
  hr: Oracle
  hu: Oracle
  it: Oracle
  lt: Oracle
  lv: Oracle
  mt: Oracle
  nl: Oracle
  pl: Oracle
  pt: Oracle
  ro: Oracle
  sk: Oracle
  sl: Oracle
  sv: Oracle
  see: relational database
  broader: relational database

triple store:
  bg: triplestore
  cs: triplestore
  da: triplestore
  de: Triplestore
  el: triplestore
  en: triple store, triplestore
  es: triplestore
  et: triplestore
  fi: triplestore
  fr: triplestore
  ga: triplestore
  hr: triplestore
  hu: triplestore
  it: triplestore
  lt: triplestore
  lv: triplestore
  mt: triplestore
  nl: triplestore
  pl: triplestore
  pt: triplestore
  ro: triplestore
  sk: triplestore
  sl: triplestore
  sv: triplestore
  see: graph database
  broader: graph database

lakehouse:
  bg: lakehouse
  cs: lakehouse
  da: lakehouse
  de: Lakehouse
  el: lakehouse
  en: lakehouse
  es: lakehouse
  et: lakehouse
  fi: lakehouse
  fr: lakehouse
  ga: lakehouse
  hr: lakehouse
  hu: lakehouse
  it: lakehouse
  lt: lakehouse
  lv: lakehouse
  mt: lakehouse
  nl: lakehouse
  pl: lakehouse
  pt: lakehouse
  ro: lakehouse
  sk: lakehouse
  sl: lakehouse
  sv: lakehouse
  see: data lake
  broader: data lake

change data capture:
  bg: change data capture
  cs: change data capture
  da: change data capture
  de: change data capture
  el: change data capture
  en: change data capture
  es: change data capture
  et: change data capture
  fi: change data capture
  fr: change data capture
  ga: change data capture
  hr: change data capture
  hu: change data capture
  it: change data capture
  lt: change data capture
  lv: change data capture
  mt: change data capture
  nl: change data capture
  pl: change data capture
  pt: change data capture
  ro: change data capture
  sk: change data capture
  sl: change data capture
  sv: change data capture
  see: data replication, data integration
  broader: data integration

Apache Spark:
  bg: Apache Spark, PySpark
  cs: Apache Spark, PySpark
  da: Apache Spark, PySpark
  de: Apache Spark, PySpark
  el: Apache Spark, PySpark
  en: Apache Spark, PySpark, Spark cluster
  es: Apache Spark, PySpark
  et: Apache Spark, PySpark
  fi: Apache Spark, PySpark
  fr: Apache Spark, PySpark
  ga: Apache Spark, PySpark
  hr: Apache Spark, PySpark
  hu: Apache Spark, PySpark
  it: Apache Spark, PySpark
  lt: Apache Spark, PySpark
  lv: Apache Spark, PySpark
  mt: Apache Spark, PySpark
  nl: Apache Spark, PySpark
  pl: Apache Spark, PySpark
  pt: Apache Spark, PySpark
  ro: Apache Spark, PySpark
  sk: Apache Spark, PySpark
  sl: Apache Spark, PySpark
  sv: Apache Spark, PySpark
  see: big data, data processing, Hadoop
  broader: big data

Hadoop:
  bg: Hadoop
  cs: Hadoop
  da: Hadoop
  de: Hadoop
  el: Hadoop
  en: Hadoop
  es: Hadoop
  et: Hadoop
  fi: Hadoop
  fr: Hadoop
  ga: Hadoop
  hr: Hadoop
  hu: Hadoop
  it: Hadoop
  lt: Hadoop
  lv: Hadoop
  mt: Hadoop
  nl: Hadoop
  pl: Hadoop
  pt: Hadoop
  ro: Hadoop
  sk: Hadoop
  sl: Hadoop
  sv: Hadoop
  see: big data, Apache Spark
  broader: big data

Apache Airflow:
  bg: Apache Airflow
  cs: Apache Airflow
  da: Apache Airflow
  de: Apache Airflow
  el: Apache Airflow
  en: Apache Airflow
  es: Apache Airflow
  et: Apache Airflow
  fi: Apache Airflow
  fr: Apache Airflow
  ga: Apache Airflow
  hr: Apache Airflow
  hu: Apache Airflow
  it: Apache Airflow
  lt: Apache Airflow
  lv: Apache Airflow
  mt: Apache Airflow
  nl: Apache Airflow
  pl: Apache Airflow
  pt: Apache Airflow
  ro: Apache Airflow
  sk: Apache Airflow
  sl: Apache Airflow
  sv: Apache Airflow
  see: data pipeline, job scheduling
  broader: data pipeline

data mesh:
  bg: data mesh
  cs: data mesh
  da: data mesh
  de: Data Mesh
  el: data mesh
  en: data mesh
  es: data mesh
  et: data mesh
  fi: data mesh
  fr: data mesh
  ga: data mesh
  hr: data mesh
  hu: data mesh
  it: data mesh
  lt: data mesh
  lv: data mesh
  mt: data mesh
  nl: data mesh
  pl: data mesh
  pt: data mesh
  ro: data mesh
  sk: data mesh
  sl: data mesh
  sv: data mesh
  see: data architecture, data product
  broader: data architecture

urban data platform:
  bg: градска платформа за данни
  cs: městská datová platforma
  da: bydataplatform
  de: urbane Datenplattform
  el: πλατφόρμα αστικών δεδομένων
  en: urban data platform
  es: plataforma de datos urbanos
  et: linna andmeplatvorm
  fi: kaupunkidata-alusta
  fr: plateforme de données urbaines
  ga: ardán sonraí uirbeacha
  hr: gradska podatkovna platforma
  hu: városi adatplatform
  it: piattaforma dati urbana
  lt: miesto duomenų platforma
  lv: pilsētas datu platforma
  mt: pjattaforma tad-data urbana
  nl: stedelijk dataplatform
  pl: miejska platforma danych
  pt: plataforma de dados urbanos
  ro: platformă de date urbane
  sk: mestská dátová platforma
  sl: mestna podatkovna platforma
  sv: urban dataplattform
  see: data platform
  broader: data platform

reference data:
  bg: референтни данни
  cs: referenční údaje
  da: referencedata
  de: Referenzdaten
  el: δεδομένα αναφοράς
  en: reference data
  es: datos de referencia
  et: viiteandmed
  fi: viitetiedot
  fr: données référentielles
  ga: sonraí tagartha
  hr: referentni podaci
  hu: referenciaadatok
  it: dati di riferimento
  lt: etaloniniai duomenys
  lv: atsauces dati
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
  bg: пълнота на данните
  cs: úplnost dat
  da: datakomplethed
  de: Vollständigkeit der Daten
  el: πληρότητα δεδομένων
  en: data completeness
  es: completitud de los datos
  et: andmete täielikkus
  fi: tietojen kattavuus
  fr: complétude des données
  ga: iomláine sonraí
  hr: potpunost podataka
  hu: adatteljesség
  it: completezza dei dati
  lt: duomenų išsamumas
  lv: datu pilnīgums
  mt: kompletezza tad-data
  nl: volledigheid van gegevens
  pl: kompletność danych
  pt: completude dos dados
  ro: completitudinea datelor
  sk: úplnosť údajov
  sl: popolnost podatkov
  sv: datafullständighet
  see: data quality, missing data
  broader: data quality

use case:
  bg: случай на употреба
  cs: případ užití
  da: use case
  de: Anwendungsfall
  el: περίπτωση χρήσης
  en: use case, data use case
  es: casos de uso
  et: kasutusjuht
  fi: käyttötapaus
  fr: cas d'usage
  ga: cás úsáide
  hr: slučaj upotrebe
  hu: használati eset
  it: caso d'uso
  lt: naudojimo atvejis
  lv: lietošanas gadījums
  mt: każ ta' użu
  nl: gebruiksscenario
  pl: przypadek użycia
  pt: casos de uso
  ro: caz de utilizare
  sk: prípad použitia
  sl: primer uporabe
  sv: användningsfall
  see: data reuse

sprinkler system:
  bg: спринклерна инсталация
  cs: sprinklery
  da: sprinkler
  de: Sprinkler, Sprinkleranlage
  el: σύστημα καταιονισμού
  en: sprinkler system, sprinkler
  es: rociadores
  et: sprinklersüsteem
  fi: sprinklerijärjestelmä
  fr: extincteurs automatiques
  ga: córas spréire
  hr: sprinkler sustav
  hu: sprinkler
  it: impianto sprinkler
  lt: sprinklerių sistema
  lv: sprinkleru sistēma
  mt: sistema ta' sprinklers
  nl: sprinklerinstallatie
  pl: instalacja tryskaczowa
  pt: sprinklers
  ro: sprinklere
  sk: sprinklery
  sl: sprinklerski sistem
  sv: sprinkler
  see: fire protection
  broader: fire protection

burglary prevention:
  bg: защита от взлом
  cs: ochrana proti vloupání
  da: indbrudssikring
  de: Einbruchschutz
  el: πρόληψη διαρρήξεων
  en: burglary prevention
  es: prevención de robos
  et: sissemurdmise ennetamine
  fi: murtosuojaus
  fr: prévention des cambriolages
  ga: cosc buirgléireachta
  hr: zaštita od provale
  hu: betörésvédelem
  it: prevenzione dei furti
  lt: vagysčių iš būsto prevencija
  lv: aizsardzība pret ielaušanos
  mt: prevenzjoni tas-serq
  nl: inbraakpreventie
  pl: zapobieganie włamaniom
  pt: prevenção de assaltos
  ro: protecție antiefracție
  sk: ochrana proti vlámaniu
  sl: protivlomna zaščita
  sv: inbrottsskydd
  see: crime prevention
  broader: crime prevention

emergency kit:
  bg: авариен комплект
  cs: evakuační zavazadlo
  da: nødpakke
  de: Notfallpaket
  el: κιτ έκτακτης ανάγκης
  en: emergency kit
  es: kit de emergencia
  et: hädaabikomplekt
  fi: hätäpakkaus
  fr: kit d'urgence
  ga: trealamh éigeandála
  hr: komplet za hitne slučajeve
  hu: vészhelyzeti csomag
  it: kit di emergenza
  lt: išvykimo krepšys
  lv: ārkārtas soma
  mt: kit ta' emerġenza
  nl: noodpakket
  pl: zestaw awaryjny
  pt: kit de emergência
  ro: kit de urgență
  sk: evakuačná batožina
  sl: komplet za nujne primere
  sv: krislåda
  see: emergency supplies
  broader: emergency supplies

5G coverage:
  bg: 5G покритие
  cs: pokrytí 5G
  da: 5G-dækning
  de: 5G-Abdeckung
  el: κάλυψη 5G
  en: 5G coverage
  es: cobertura 5G
  et: 5G levi
  fi: 5G-kuuluvuus
  fr: couverture 5G
  ga: clúdach 5G
  hr: 5G pokrivenost
  hu: 5G lefedettség
  it: copertura 5G
  lt: 5G aprėptis
  lv: 5G pārklājums
  mt: kopertura 5G
  nl: 5G-dekking
  pl: zasięg 5G
  pt: cobertura 5G
  ro: acoperire 5G
  sk: pokrytie 5G
  sl: pokritost 5G
  sv: 5G-täckning
  see: mobile coverage
  broader: mobile coverage

4G coverage:
  bg: 4G покритие
  cs: pokrytí 4G
  da: 4G-dækning
  de: LTE-Abdeckung, 4G-Abdeckung
  el: κάλυψη 4G
  en: 4G coverage
  es: cobertura 4G
  et: 4G levi
  fi: 4G-kuuluvuus
  fr: couverture 4G
  ga: clúdach 4G
  hr: 4G pokrivenost
  hu: 4G lefedettség
  it: copertura 4G
  lt: 4G aprėptis
  lv: 4G pārklājums
  mt: kopertura 4G
  nl: 4G-dekking
  pl: zasięg LTE, zasięg 4G
  pt: cobertura 4G
  ro: acoperire 4G
  sk: pokrytie 4G
  sl: pokritost 4G
  sv: 4G-täckning
  see: mobile coverage
  broader: mobile coverage

5G mast:
  bg: 5G антена
  cs: vysílač 5G
  da: 5G-mast
  de: 5G-Mast
  el: κεραία 5G
  en: 5G mast, 5G antenna
  es: antena 5G
  et: 5G mast
  fi: 5G-masto
  fr: antenne 5G
  ga: crann 5G
  hr: 5G antena
  hu: 5G torony
  it: antenne 5G
  lt: 5G bokštas
  lv: 5G tornis
  mt: antenna 5G
  nl: 5G-mast
  pl: maszt 5G
  pt: antenas 5G
  ro: antene 5G
  sk: vysielač 5G
  sl: antena 5G
  sv: 5G-mast
  see: mobile mast
  broader: mobile mast

VDSL:
  bg: VDSL
  cs: VDSL
  da: VDSL
  de: VDSL
  el: VDSL
  en: VDSL
  es: VDSL
  et: VDSL
  fi: VDSL
  fr: VDSL
  ga: VDSL
  hr: VDSL
  hu: VDSL
  it: VDSL
  lt: VDSL
  lv: VDSL
  mt: VDSL
  nl: VDSL
  pl: VDSL
  pt: VDSL
  ro: VDSL
  sk: VDSL
  sl: VDSL
  sv: VDSL
  see: DSL
  broader: DSL

GSM:
  bg: GSM
  cs: GSM
  da: GSM
  de: GSM
  el: GSM
  en: GSM
  es: GSM
  et: GSM
  fi: GSM
  fr: GSM
  ga: GSM
  hr: GSM
  hu: GSM
  it: GSM
  lt: GSM
  lv: GSM
  mt: GSM
  nl: GSM
  pl: GSM
  pt: GSM
  ro: GSM
  sk: GSM
  sl: GSM
  sv: GSM
  see: mobile network
  broader: mobile network
