# AI: artificial intelligence, machine learning, language, images, analytics, robots, visualisation.

artificial intelligence:
  bg: изкуствен интелект, ИИ, AI
  cs: umělá inteligence, AI, UI, artificial intelligence
  da: kunstig intelligens, AI, KI, AI-løsninger
  de: Künstliche Intelligenz, KI, AI, A.I.
  el: τεχνητή νοημοσύνη, ΤΝ, AI
  en: artificial intelligence, AI, AI tools
  es: inteligencia artificial, IA, AI, herramientas de IA
  et: tehisintellekt, tehisaru, TI, AI, tehisintellekti
  fi: tekoäly, AI, keinoäly, tekoälyratkaisu, tekoälysovellus, tekoälysovelluksen
  fr: intelligence artificielle, IA, AI, outils d'IA
  ga: intleacht shaorga, AI, IS, hintleacht shaorga
  hr: umjetna inteligencija, AI, ?UI, artificial intelligence
  hu: mesterséges intelligencia, AI, ?MI, mesterséges intelligenciák, A.I.
  it: intelligenza artificiale, IA, AI
  lt: dirbtinis intelektas, DI, AI
  lv: mākslīgais intelekts, MI, AI, mākslīgā intelekta
  mt: intelliġenza artifiċjali, IA, AI, artificial intelligence
  nl: kunstmatige intelligentie, artificiële intelligentie, AI, KI, slimme software, artificial intelligence
  pl: sztuczna inteligencja, AI, ?SI, artificial intelligence
  pt: inteligência artificial, IA, AI, ferramentas de IA
  ro: inteligență artificială, IA
  sk: umelá inteligencia, AI, UI, artificial intelligence
  sl: umetna inteligenca, AI, ?UI, artificial intelligence
  sv: artificiell intelligens, AI, AI-system, AI-teknik
  see: machine learning, generative AI, language model

machine learning:
  bg: машинно обучение, машинно самообучение, machine learning
  cs: strojové učení, machine learning, ML
  da: maskinlæring, machine learning, ML
  de: maschinelles Lernen, Machine Learning, ML
  el: μηχανική μάθηση, machine learning, ML
  en: machine learning, ML, statistical learning
  es: aprendizaje automático, machine learning, aprendizaje de máquina, ML
  et: masinõpe, machine learning, masinõppimine, ML, masinõppe, masinõppimise
  fi: koneoppiminen, ML, machine learning, koneoppimisen
  fr: apprentissage automatique, machine learning, apprentissage machine, ML, apprentissage statistique
  ga: meaisínfhoghlaim, machine learning, ML
  hr: strojno učenje, machine learning, ML
  hu: gépi tanulás, machine learning, ML
  it: apprendimento automatico, machine learning, ML, apprendimento macchina
  lt: mašininis mokymasis, machine learning, ML
  lv: mašīnmācīšanās, machine learning, ML, mašīnapmācība
  mt: tagħlim awtomatiku, machine learning, ML, tagħlim tal-magni
  nl: machinaal leren, machine learning, ML, zelflerend systeem
  pl: uczenie maszynowe, machine learning, ML, samouczenie, nauczanie maszynowe
  pt: aprendizagem automática, aprendizado de máquina, machine learning, aprendizagem de máquina, ML
  ro: învățare automată, machine learning, învățare automatizată, ML
  sk: strojové učenie, machine learning, ML
  sl: strojno učenje, machine learning, ML
  sv: maskininlärning, machine learning, ML
  see: artificial intelligence, deep learning, AI model, training data

deep learning:
  bg: дълбоко обучение, deep learning
  cs: hluboké učení, deep learning
  da: dyb læring, deep learning
  de: Deep Learning, tiefes Lernen
  el: βαθιά μάθηση, deep learning, βαθιά μηχανική μάθηση
  en: deep learning
  es: aprendizaje profundo, deep learning
  et: süvaõpe, deep learning, süvaõppe
  fi: syväoppiminen, syväoppimisen
  fr: apprentissage profond, deep learning
  ga: domhainfhoghlaim, deep learning
  hr: duboko učenje, deep learning
  hu: mélytanulás, mély tanulás, deep learning
  it: apprendimento profondo, deep learning
  lt: gilusis mokymasis, deep learning
  lv: dziļā mācīšanās, deep learning, dziļā apmācība
  mt: tagħlim profond, deep learning
  nl: diep leren, deep learning
  pl: uczenie głębokie, głębokie uczenie, deep learning
  pt: aprendizagem profunda, deep learning
  ro: învățare profundă, deep learning
  sk: hlboké učenie, hĺbkové učenie, deep learning
  sl: globoko učenje, deep learning
  sv: djupinlärning, djup inlärning, deep learning
  see: machine learning, neural network

neural network:
  bg: невронна мрежа
  cs: neuronová síť, neuronka, neuronové sítě
  da: neuralt netværk
  de: neuronales Netz, neuronales Netzwerk
  el: νευρωνικό δίκτυο, νευρωνικό
  en: neural network, neural net
  es: red neuronal
  et: närvivõrk, tehisnärvivõrk, närvivõrgud, tehisnärvivõrgu
  fi: neuroverkko
  fr: réseau de neurones, réseau neuronal
  ga: líonra néarach
  hr: neuronska mreža, neuralna mreža
  hu: neurális hálózat, neurális háló
  it: rete neurale, reti neuronali
  lt: neuroninis tinklas, neurotinklas
  lv: neironu tīkls, neironu tīkli, neirotīkls, neironu
  mt: netwerk newrali, neural network, netwerks newrali
  nl: neuraal netwerk
  pl: sieć neuronowa
  pt: rede neuronal, rede neural, redes neuronais, redes neurais
  ro: rețea neuronală, rețele neurale
  sk: neurónová sieť, neurónka
  sl: nevronska mreža
  sv: neuralt nätverk, neuronnät, neurala nätverk
  see: deep learning, machine learning

language model:
  bg: езиков модел, голям езиков модел, LLM, GPT
  cs: jazykový model, velký jazykový model, LLM, GPT
  da: sprogmodel, stor sprogmodel, LLM, GPT
  de: Sprachmodell, großes Sprachmodell, LLM, LLMs, GPT, Large Language Model
  el: γλωσσικό μοντέλο, μεγάλο γλωσσικό μοντέλο, LLM, GPT
  en: language model, large language model, LLM, GPT, ChatGPT, Mistral AI
  es: modelo de lenguaje, modelo lingüístico, LLM, ChatGPT, GPT, gran modelo lingüístico
  et: keelemudel, suur keelemudel, LLM, GPT, keelemudeli
  fi: kielimalli, suuri kielimalli, LLM, GPT
  fr: modèle de langage, modèle de langue, grand modèle de langage, LLM, ChatGPT, Mistral
  ga: samhail teanga, mórshamhail teanga, LLM, samhlacha teanga, GPT
  hr: jezični model, veliki jezični model, LLM, GPT
  hu: nyelvi modell, nagy nyelvi modell, LLM, GPT, nyelvmodell
  it: modello linguistico, modello linguistico di grandi dimensioni, LLM, ChatGPT, large language model
  lt: kalbos modelis, didysis kalbos modelis, LLM, GPT
  lv: valodas modelis, lielais valodas modelis, LLM, GPT
  mt: mudell lingwistiku, mudell tal-lingwa, LLM, mudelli lingwistiċi, GPT
  nl: taalmodel, groot taalmodel, LLM, GPT, large language model, taalmodellen
  pl: model językowy, duży model językowy, LLM, GPT
  pt: modelo de linguagem, modelo linguístico, LLM, ChatGPT, GPT, grande modelo linguístico
  ro: model lingvistic, model de limbaj, LLM, ChatGPT, modele lingvistice, GPT
  sk: jazykový model, veľký jazykový model, LLM, GPT
  sl: jezikovni model, velik jezikovni model, LLM, GPT
  sv: språkmodell, stor språkmodell, LLM, GPT
  see: generative AI, natural language processing, chatbot, AI model

generative AI:
  bg: генеративен изкуствен интелект, генеративен ИИ, GenAI, генеративен AI
  cs: generativní umělá inteligence, generativní AI, GenAI, generativní modely
  da: generativ kunstig intelligens, generativ AI, genAI
  de: generative KI, generative Künstliche Intelligenz, GenAI
  el: παραγωγική τεχνητή νοημοσύνη, γενετική τεχνητή νοημοσύνη, γεννητική τεχνητή νοημοσύνη, generative AI, ChatGPT
  en: generative AI, generative artificial intelligence, GenAI, gen AI, AI generator
  es: inteligencia artificial generativa, IA generativa, GenAI, IAG
  et: generatiivne tehisintellekt, genereeriv tehisintellekt, genereeriv AI, ChatGPT, generatiivne AI
  fi: generatiivinen tekoäly, genAI
  fr: intelligence artificielle générative, IA générative, GenAI, IA gen, IAG
  ga: intleacht shaorga ghiniúnach, AI giniúnach, ChatGPT
  hr: generativna umjetna inteligencija, generativna UI, GenAI, generativni AI
  hu: generatív mesterséges intelligencia, generatív MI, generatív AI
  it: intelligenza artificiale generativa, IA generativa, GPT, GenAI
  lt: generatyvinis dirbtinis intelektas, generatyvinis DI, ChatGPT
  lv: ģeneratīvais mākslīgais intelekts, ģeneratīvais MI, ChatGPT
  mt: intelliġenza artifiċjali ġenerattiva, IA ġenerattiva, ChatGPT, generative AI
  nl: generatieve AI, generatieve kunstmatige intelligentie, genAI, generatieve modellen
  pl: generatywna sztuczna inteligencja, generatywna AI, GenAI
  pt: inteligência artificial generativa, IA generativa, GenAI
  ro: inteligență artificială generativă, IA generativă, GenAI, inteligență generativă
  sk: generatívna umelá inteligencia, generatívna AI, GenAI
  sl: generativna umetna inteligenca, generativna UI, GenAI, generativni AI
  sv: generativ AI, generativ artificiell intelligens, genAI, AI-generering
  see: artificial intelligence, language model, image generation

chatbot:
  bg: чатбот, чат бот, ChatGPT, бот
  cs: chatbot, ChatGPT, bot
  da: chatbot, chatrobot, ChatGPT, bot
  de: Chatbot, Dialogsystem, ChatGPT, Bot
  el: chatbot, διαλογικό ρομπότ, τσατμπότ, ψηφιακός βοηθός, bot
  en: chatbot, conversational AI, chat bot, AI chat, ?bot
  es: chatbot, bot conversacional, chat bot, asistente conversacional
  et: juturobot, vestlusrobot, chatbot, bot, vestlusbot, juturobotid, vestlusroboti
  fi: chatbotti, keskustelurobotti, botti, ChatGPT, chatbot, keskustelubotti
  fr: chatbot, agent conversationnel, dialogueur, robot conversationnel, chat bot, bot conversationnel
  ga: comhráróbat, róbat comhrá, chatbot, bota comhrá, comhráróbait, bot
  hr: chatbot, razgovorni robot, ChatGPT, bot
  hu: csevegőrobot, chatbot, ChatGPT, bot, csetbot
  it: chatbot, agente conversazionale, chat bot, assistente chat
  lt: pokalbių robotas, čatbotas, chatbot, botas
  lv: tērzēšanas robots, tērzbots, čatbots, chatbot, bots, virtuālais konsultants
  mt: chatbot, bot tat-taħdit, chatbots, bot
  nl: chatbot, ChatGPT, digitale gesprekspartner
  pl: chatbot, czatbot, bot, ChatGPT, wirtualny konsultant
  pt: chatbot, agente de conversação, chat bot, robô de conversação, chatbots
  ro: chatbot, robot conversațional, chat bot
  sk: chatbot, ChatGPT, bot
  sl: klepetalni robot, pogovorni robot, chatbot, ChatGPT, klepetalni boti, bot
  sv: chattbot, chattrobot, chatbot, ChatGPT
  see: virtual assistant, language model

virtual assistant:
  bg: виртуален асистент, гласов асистент, асистент, дигитален асистент, AI асистент
  cs: virtuální asistent, hlasový asistent, asistent, digitální asistent, AI asistent
  da: virtuel assistent, stemmeassistent, digital assistent, Copilot
  de: virtueller Assistent, Sprachassistent, KI-Assistent, ?Assistent, digitaler Assistent, Copilot
  el: εικονικός βοηθός, φωνητικός βοηθός
  en: virtual assistant, voice assistant, AI assistant, digital assistant, AI helper
  es: asistente virtual, asistente de voz, asistente de IA, copiloto de IA, asistente digital
  et: virtuaalassistent, häälassistent, digiassistent, Siri, virtuaalassistendi, häälassistendi, digiassistendi
  fi: virtuaaliavustaja, puheavustaja, digitaalinen avustaja, Copilot
  fr: assistant virtuel, assistant vocal, assistant IA, assistant intelligent, copilote
  ga: cúntóir fíorúil, cúntóir gutha, cúntóir digiteach
  hr: virtualni asistent, glasovni asistent, asistent, digitalni asistent, AI asistent
  hu: virtuális asszisztens, hangasszisztens, digitális asszisztens, Copilot
  it: assistente virtuale, assistente vocale, copilot, assistente digitale
  lt: virtualusis asistentas, balso asistentas, virtualus asistentas, balso pagalbininkas
  lv: virtuālais asistents, balss asistents, balss palīgs
  mt: assistent virtwali, assistent tal-vuċi, assistent diġitali
  nl: virtuele assistent, spraakassistent, digitale assistent, Copilot
  pl: asystent wirtualny, wirtualny asystent, asystent głosowy, asystent, asystent AI, asystent cyfrowy, asystenci
  pt: assistente virtual, assistente de voz, assistente de IA, assistente digital, copiloto de IA
  ro: asistent virtual, asistent vocal, asistent digital
  sk: virtuálny asistent, hlasový asistent, asistent, digitálny asistent, AI asistent
  sl: virtualni pomočnik, glasovni pomočnik, pomočnik, digitalni asistent, digitalni pomočnik
  sv: virtuell assistent, röstassistent, digital assistent, Copilot
  see: chatbot, AI agent

AI agent:
  bg: агент с изкуствен интелект, интелигентен агент, AI агент
  cs: AI agent, inteligentní agent
  da: AI-agent, intelligent agent
  de: KI-Agent, intelligenter Agent, Agentic AI
  el: πράκτορας τεχνητής νοημοσύνης, ευφυής πράκτορας, AI agent, AI agents
  en: AI agent, intelligent agent, agentic AI, autonomous agent
  es: agente de IA, agente inteligente, agente autónomo
  et: tehisintellekti agent, intelligentne agent, AI agent, AI agendid
  fi: tekoälyagentti, älykäs agentti
  fr: agent IA, agent intelligent, IA agentique, agents autonomes
  ga: gníomhaire intleachta saorga, gníomhaire cliste, gníomhaire AI
  hr: agent umjetne inteligencije, inteligentni agent, AI agent
  hu: MI-ügynök, intelligens ágens, AI-ügynök
  it: agente IA, agente intelligente, agenti autonomi
  lt: dirbtinio intelekto agentas, intelektualusis agentas, DI agentas, AI agentas
  lv: mākslīgā intelekta aģents, MI aģents, AI aģents
  mt: aġent tal-intelliġenza artifiċjali, aġent intelliġenti, AI agent, aġenti tal-IA
  nl: AI-agent, intelligente agent
  pl: agent AI, inteligentny agent, agenci AI
  pt: agente de IA, agente inteligente, agente autónomo
  ro: agent IA, agent inteligent, agent autonom
  sk: AI agent, inteligentný agent
  sl: agent umetne inteligence, inteligentni agent, AI agent, agenti UI
  sv: AI-agent, intelligent agent
  see: generative AI, virtual assistant

AI model:
  bg: модел с изкуствен интелект, модел за машинно обучение, AI модел
  cs: model umělé inteligence, AI model, předtrénovaný model
  da: AI-model, fortrænet model
  de: KI-Modell, vortrainiertes Modell, Foundation Model
  el: μοντέλο τεχνητής νοημοσύνης, προεκπαιδευμένο μοντέλο, μοντέλο AI
  en: AI model, machine learning model, pretrained model, foundation model
  es: modelo de IA, modelo preentrenado, modelo fundacional
  et: tehisintellekti mudel, eeltreenitud mudel, AI mudel, eeltreenitud mudeli
  fi: tekoälymalli, esikoulutettu malli
  fr: modèle d'IA, modèle préentraîné, modèle de fondation
  ga: samhail intleachta saorga, samhail réamhoilte, samhail AI
  hr: model umjetne inteligencije, prethodno uvježban model, AI model
  hu: MI-modell, előtanított modell, alapmodell, AI-modell
  it: modello di IA, modello preaddestrato, modello di base, foundation model
  lt: dirbtinio intelekto modelis, DI modelis, AI modelis
  lv: mākslīgā intelekta modelis, MI modelis, AI modelis
  mt: mudell tal-IA, mudell tal-intelliġenza artifiċjali, mudell AI
  nl: AI-model, voorgetraind model, basismodel
  pl: model AI, model sztucznej inteligencji, model bazowy
  pt: modelo de IA, modelo pré-treinado, modelo fundacional
  ro: model de IA, model preantrenat, modele de IA
  sk: model umelej inteligencie, AI model, predtrénovaný model
  sl: model umetne inteligence, predhodno naučen model, AI model, modeli UI
  sv: AI-modell, förtränad modell, grundmodell
  see: machine learning, language model, inference

AI service:
  bg: услуга с изкуствен интелект, платформа за изкуствен интелект, AI инструменти, AI услуга
  cs: služba umělé inteligence, AI platforma, AI nástroje, nástroje umělé inteligence
  da: AI-tjeneste, AI-platform, AI-værktøj
  de: KI-Dienst, KI-Plattform, KI als Dienst, KI-Anwendung, KI-Lösung, KI-Tool
  el: υπηρεσία τεχνητής νοημοσύνης, πλατφόρμα τεχνητής νοημοσύνης, υπηρεσίες AI, εργαλεία AI, λύσεις AI
  en: AI service, AI platform, AI as a service, AI API, AI solution
  es: servicio de IA, plataforma de IA, soluciones de IA, API de IA
  et: tehisintellekti teenus, tehisintellekti platvorm, AI teenus, AI lahendus, AI tööriist, TI lahendused
  fi: tekoälypalvelu, tekoälyalusta, tekoälytyökalu
  fr: service d'IA, plateforme d'IA, solution IA, API d'IA
  ga: seirbhís intleachta saorga, ardán intleachta saorga, uirlisí AI, seirbhísí AI, uirlis AI
  hr: usluga umjetne inteligencije, platforma umjetne inteligencije, AI alati, alati umjetne inteligencije
  hu: MI-szolgáltatás, MI-platform, AI-eszköz, MI-megoldás, AI-szolgáltatás
  it: servizio di IA, piattaforma di IA
  lt: dirbtinio intelekto paslauga, DI platforma, DI įrankiai, AI įrankiai, DI sprendimai, AI paslaugos
  lv: mākslīgā intelekta pakalpojums, MI platforma, MI rīki, AI rīki, MI risinājumi, AI pakalpojumi
  mt: servizz tal-IA, pjattaforma tal-IA, għodod tal-IA, servizzi tal-AI, soluzzjonijiet tal-IA, għodda tal-AI
  nl: AI-dienst, AI-platform, AI-tool, AI-toepassing, AI-oplossing
  pl: usługa AI, platforma AI, narzędzia AI, AI jako usługa
  pt: serviço de IA, plataforma de IA, soluções de IA
  ro: serviciu de IA, platformă de IA, servicii de IA, soluții IA
  sk: služba umelej inteligencie, AI platforma, AI nástroje
  sl: storitev umetne inteligence, platforma umetne inteligence, AI orodja, orodja UI
  sv: AI-tjänst, AI-plattform, AI-verktyg, AI-lösning, AI-tillämpning
  see: artificial intelligence, AI model

training data:
  bg: данни за обучение, обучаващи данни
  cs: trénovací data, trénovací sada, data pro trénink
  da: træningsdata, træningsdatasæt
  de: Trainingsdaten, Trainingsdatensatz, Lerndaten
  el: δεδομένα εκπαίδευσης, σύνολο εκπαίδευσης, training data
  en: training data, training dataset
  es: datos de entrenamiento, datos de aprendizaje, dataset de entrenamiento
  et: treeningandmed, õppeandmestik, õppeandmed, treeningandmestik
  fi: opetusdata, koulutusdata
  fr: données d'entraînement, données d'apprentissage, jeu d'entraînement
  ga: sonraí oiliúna, sonraí traenála
  hr: podaci za učenje, podaci za treniranje
  hu: tanítóadatok, tanulóadatok, betanítási adatok
  it: dati di addestramento, dati di training, dataset di addestramento
  lt: mokymo duomenys, apmokymo duomenys, duomenys modelio mokymui
  lv: apmācības dati, mācību dati, apmācības datu kopa
  mt: data tat-taħriġ, training data
  nl: trainingsdata, trainingsgegevens, trainingsset, leerdata
  pl: dane treningowe, dane uczące, zbiór treningowy, dane do uczenia
  pt: dados de treino, dados de treinamento
  ro: date de antrenament, date de antrenare
  sk: trénovacie dáta, trénovacie údaje, dáta na trénovanie
  sl: učni podatki, podatki za učenje, učna množica
  sv: träningsdata
  see: machine learning, data annotation, synthetic data

data annotation:
  bg: анотиране на данни, етикетиране на данни
  cs: anotace dat, označování dat
  da: dataannotering, mærkning af data, annotering, annotere, mærke data
  de: Datenannotation, Annotation, Labeling, Datenkennzeichnung, Daten annotieren
  el: επισημείωση δεδομένων, σχολιασμός δεδομένων, επισημείωση, σήμανση δεδομένων, annotation
  en: data annotation, data labelling, data labeling, annotation, image annotation
  es: anotación de datos, etiquetado de datos, ?etiquetado, anotar datos
  et: andmete märgendamine, annoteerimine, märgendamine, sildistamine, annoteerimise, märgendamise
  fi: datan annotointi, annotointi, annotoinnin
  fr: annotation de données, étiquetage de données, annotation, labellisation, étiquetage
  ga: anótáil sonraí, lipéadú sonraí
  hr: označavanje podataka, anotacija podataka
  hu: adatannotálás, adatcímkézés, annotáció, címkézés, adatok címkézése
  it: annotazione dei dati, etichettatura dei dati, etichettare dati, data labeling, ?annotazione
  lt: duomenų anotavimas, duomenų žymėjimas, anotavimas, žymėjimas
  lv: datu anotēšana, datu marķēšana, anotēšana, marķēšana
  mt: annotazzjoni tad-data, tikkettar tad-data
  nl: data-annotatie, labelen van data, annotatie, annoteren, labelen
  pl: anotacja danych, etykietowanie danych, adnotacja danych, oznaczanie danych
  pt: anotação de dados, rotulagem de dados, rotular dados, etiquetagem de dados, ?anotação
  ro: adnotarea datelor, etichetarea datelor, ?adnotare, adnotarea imaginilor
  sk: anotácia dát, označovanie dát
  sl: označevanje podatkov, anotacija podatkov
  sv: dataannotering, datamärkning, annotering, annotera, märka data
  see: training data, machine learning

model training:
  bg: обучение на модел, дообучение, фино настройване, трениране на модел
  cs: trénování modelu, dolaďování modelu, fine-tuning
  da: modeltræning, finjustering, træne AI, træne model, fine-tuning
  de: Modelltraining, KI-Training, Fine-Tuning, Feinabstimmung, KI trainieren, Modell trainieren
  el: εκπαίδευση μοντέλου, λεπτομερής ρύθμιση, fine-tuning, εκπαίδευση μοντέλων AI
  en: model training, AI training, fine-tuning, finetuning, train a model
  es: entrenamiento de modelos, ajuste fino, fine-tuning, entrenamiento de IA
  et: mudeli treenimine, peenhäälestus, fine-tuning, mudeli õpetamine
  fi: mallin koulutus, hienosäätö, tekoälyn kouluttaminen, mallin opettaminen, hienosäädön
  fr: entraînement de modèles, réglage fin, fine tuning, entraînement
  ga: oiliúint samhla, mionchoigeartú, traenáil samhla, mionchoigeartaithe
  hr: treniranje modela, fino podešavanje, fine-tuning
  hu: modelltanítás, finomhangolás, modell betanítása, fine-tuning
  it: addestramento di modelli, messa a punto, fine-tuning, ?addestramento, ?training
  lt: modelio mokymas, modelio derinimas, modelio apmokymas, fine-tuning
  lv: modeļa apmācība, precizēšana, fine-tuning, modeļa trenēšana
  mt: taħriġ tal-mudell, irfinar tal-mudell, fine-tuning
  nl: modeltraining, finetuning, AI trainen, model trainen, fine-tuning
  pl: trenowanie modelu, dostrajanie modelu, uczenie modelu, fine-tuning, trening modelu
  pt: treino de modelos, treinamento de modelos, ajuste fino, fine-tuning, treino de IA
  ro: antrenarea modelelor, ajustare fină, fine-tuning
  sk: trénovanie modelu, dolaďovanie modelu, fine-tuning
  sl: učenje modela, fino uglaševanje, fine-tuning, treniranje modela
  sv: modellträning, finjustering, träna AI, träna modell, fine-tuning
  see: training data, AI model, machine learning

inference:
  bg: инференция, извод на модел
  cs: inference, inference modelu
  da: inferens, modelinferens
  de: Inferenz, Modellinferenz, KI-Inferenz
  el: συμπερασμός, συμπερασματολογία, inference
  en: inference, model serving, AI inference
  es: inferencia, inferencia de modelos
  et: järeldamine, inferents, järeldamise
  fi: inferenssi, mallin päättely
  fr: inférence, inférence de modèles, API d'inférence, serveur d'inférence
  ga: infeireas, infeiris
  hr: inferencija, zaključivanje modela
  hu: inferencia, következtetés, inferenciák
  it: inferenza, API di inferenza
  lt: išvedimas, modelio išvada
  lv: inference, secināšana
  mt: inferenza
  nl: inferentie, inference
  pl: inferencja, wnioskowanie
  pt: inferência, inferência de modelos
  ro: inferență
  sk: inferencia
  sl: inferenca, sklepanje modela
  sv: inferens, modellkörning
  see: AI model, AI service

natural language processing:
  bg: обработка на естествен език, езикови технологии, NLP, обработка на текст
  cs: zpracování přirozeného jazyka, jazykové technologie, NLP, zpracování textu
  da: naturlig sprogbehandling, sprogteknologi, NLP, sprogbehandling
  de: Verarbeitung natürlicher Sprache, Sprachverarbeitung, Computerlinguistik, NLP
  el: επεξεργασία φυσικής γλώσσας, γλωσσική τεχνολογία, NLP, γλωσσικά εργαλεία
  en: natural language processing, NLP, language technology, computational linguistics, text processing
  es: procesamiento del lenguaje natural, PLN, tecnologías del lenguaje, procesamiento de lenguaje, NLP, lenguaje natural
  et: loomuliku keele töötlus, keeletehnoloogia, NLP, keeletöötlus
  fi: luonnollisen kielen käsittely, kieliteknologia, NLP, kielenkäsittely
  fr: traitement automatique des langues, traitement du langage naturel, TAL, NLP, TALN, traitement du langage
  ga: próiseáil teanga nádúrtha, teicneolaíocht teanga, próiseáil teanga, NLP
  hr: obrada prirodnog jezika, jezične tehnologije, NLP
  hu: természetes nyelvfeldolgozás, nyelvtechnológia, NLP, nyelvfeldolgozás, nyelvtechnológiai
  it: elaborazione del linguaggio naturale, tecnologie linguistiche, NLP, linguaggio naturale
  lt: natūraliosios kalbos apdorojimas, kalbos technologijos, NLP, kalbos apdorojimas
  lv: dabiskās valodas apstrāde, valodu tehnoloģijas, NLP, valodas apstrāde, valodas apstrāžu
  mt: ipproċessar tal-lingwa naturali, teknoloġija tal-lingwa
  nl: natuurlijke taalverwerking, taaltechnologie, NLP, taalverwerking, tekstbegrip
  pl: przetwarzanie języka naturalnego, technologie językowe, NLP, przetwarzanie tekstu
  pt: processamento de linguagem natural, PLN, tecnologias da linguagem, NLP, linguagem natural
  ro: prelucrarea limbajului natural, procesarea limbajului natural, NLP, limbaj natural
  sk: spracovanie prirodzeného jazyka, jazykové technológie, NLP, spracovanie textu
  sl: obdelava naravnega jezika, jezikovne tehnologije, NLP, obdelava besedil
  sv: naturlig språkbehandling, språkteknologi, NLP, språkbehandling
  see: language model, text mining, machine translation, speech recognition

machine translation:
  bg: машинен превод, автоматичен превод, преводач онлайн, онлайн преводач, Google преводач
  cs: strojový překlad, automatický překlad, překladač, online překladač, DeepL
  da: maskinoversættelse, automatisk oversættelse, DeepL, Google Translate
  de: maschinelle Übersetzung, automatische Übersetzung, DeepL, Übersetzungsprogramm, Maschinenübersetzung
  el: μηχανική μετάφραση, αυτόματη μετάφραση, αυτόματος μεταφραστής, μεταφραστικό εργαλείο
  en: machine translation, automatic translation, DeepL, translation tool, translate online
  es: traducción automática, traductor automático, DeepL, traductor online
  et: masintõlge, automaattõlge, Google Translate, tõlkemootor
  fi: konekäännös, konekääntäminen, automaattinen käännös, Google Translate, DeepL, konekäännöksen, konekääntämisen
  fr: traduction automatique, DeepL, traduction IA, traduction instantanée
  ga: meaisínaistriúchán, aistriúchán uathoibríoch, Google Translate, uirlis aistriúcháin, aistritheoir uathoibríoch, meaisínaistriúcháin
  hr: strojno prevođenje, automatsko prevođenje, prevoditelj online, Google prevoditelj, online prijevod
  hu: gépi fordítás, fordítóprogram, DeepL, Google Fordító, fordítóprogramok
  it: traduzione automatica, traduttore automatico, DeepL
  lt: mašininis vertimas, automatinis vertimas, Google vertėjas, automatinis vertėjas
  lv: mašīntulkošana, mašīntulkojums, Google tulkotājs, automātiskā tulkošana, tulkošanas rīks
  mt: traduzzjoni awtomatika, Google Translate, għodda tat-traduzzjoni
  nl: machinevertaling, automatische vertaling, vertaalmachine, DeepL
  pl: tłumaczenie maszynowe, tłumaczenie automatyczne, tłumacz online, translator, tłumaczenie AI
  pt: tradução automática, tradutor automático, DeepL, tradutor online
  ro: traducere automată, DeepL, traducere online
  sk: strojový preklad, automatický preklad, prekladač, online prekladač, DeepL
  sl: strojno prevajanje, strojni prevod, prevajalnik, spletni prevajalnik, Google prevajalnik
  sv: maskinöversättning, automatisk översättning, översättningsmaskin, DeepL, Google Translate
  see: translation, natural language processing

translation:
  bg: превод, преводач, превеждам, превеждане, заклет преводач
  cs: překlad, překladatel, přeložit, soudní překladatel
  da: oversættelse, oversætter, oversættelsesbureau, translatør
  de: Übersetzung, Übersetzer, übersetzen, Übersetzungsbüro, Übersetzungsdienst
  el: μετάφραση, μεταφραστής, μεταφράζω, μεταφραστικό γραφείο, μεταφραστικές υπηρεσίες
  en: translation, translator, translate, sworn translation, certified translation, translation agency
  es: traducción, traductor, traducir, traducción jurada, traductor jurado, agencia de traducción
  et: tõlge, tõlkija, tõlkimine, tõlkima, tõlkebüroo, tõlketeenus, tõlkimise
  fi: käännös, kääntäjä, kääntää, käännöstoimisto, käännöspalvelu, käännöksen
  fr: traduction, traducteur, traduire, agence de traduction, traductrice, traduction assermentée
  ga: aistriúchán, aistritheoir, aistrigh, aistritheoirí, aistriúcháin, aistritheora
  hr: prijevod, prevoditelj, prevođenje, prevesti, prevoditi, sudski tumač
  hu: fordítás, fordító, fordítani, fordítóiroda, szakfordítás
  it: traduzione, traduttore, tradurre, traduzione giurata, agenzia di traduzione
  lt: vertimas, vertėjas, versti
  lv: tulkojums, tulkošana, tulkotājs, tulkot
  mt: traduzzjoni, traduttur, ittraduċi
  nl: vertaling, vertaler, vertalen, vertaalbureau, beëdigd vertaler
  pl: tłumaczenie, tłumacz, przekład, tłumaczyć, przetłumaczyć, tłumacz przysięgły
  pt: tradução, tradutor, traduzir, traduções, tradução certificada, tradutor ajuramentado, agência de tradução
  ro: traducere, traducător, traduceri, traducător autorizat, traduceri legalizate, birou de traduceri
  sk: preklad, prekladateľ, preložiť, prekladať, súdny prekladateľ
  sl: prevod, prevajalec, prevajanje, prevesti, prevajati, sodni tolmač, prevajalca
  sv: översättning, översättare, översättningsbyrå, översättningstjänst
  see: machine translation, terminology

speech recognition:
  bg: разпознаване на реч, гласово разпознаване, говор в текст, диктовка
  cs: rozpoznávání řeči, rozpoznávání hlasu, převod řeči, diktování, speech to text
  da: talegenkendelse, stemmegenkendelse, tale til tekst, diktering, speech-to-text
  de: Spracherkennung, Speech-to-Text, Diktieren, Diktat, Spracheingabe, Diktiersoftware
  el: αναγνώριση ομιλίας, αναγνώριση φωνής, φωνή σε κείμενο, speech to text, υπαγόρευση
  en: speech recognition, speech to text, voice recognition, dictation, voice control
  es: reconocimiento de voz, reconocimiento del habla, voz a texto, dictado por voz, comandos de voz, speech to text
  et: kõnetuvastus, kõne tekstiks, dikteerimine, kõnetuvastaja, dikteerimise
  fi: puheentunnistus, puhe tekstiksi, sanelu, speech-to-text, puheentunnistuksen
  fr: reconnaissance vocale, reconnaissance de la parole, dictée vocale, speech to text, commande vocale
  ga: aithint cainte, aithint urlabhra, caint go téacs, deachtú, deachtaithe
  hr: prepoznavanje govora, prepoznavanje glasa, pretvaranje govora, diktiranje, speech to text
  hu: beszédfelismerés, hangfelismerés, diktálás, beszédből szöveg, hangvezérlés, speech-to-text
  it: riconoscimento vocale, riconoscimento del parlato, dettatura vocale, speech to text, comandi vocali
  lt: kalbos atpažinimas, balso atpažinimas, balso vertimas tekstu, diktavimas, kalba į tekstą
  lv: runas atpazīšana, balss atpazīšana, runa tekstā, diktēšana, balss tekstā
  mt: għarfien tad-diskors, rikonoxximent tal-vuċi, vuċi għal test, speech to text, dettatura
  nl: spraakherkenning, spraak naar tekst, dicteren, speech-to-text, spraakgestuurd
  pl: rozpoznawanie mowy, rozpoznawanie głosu, speech to text, dyktowanie
  pt: reconhecimento de voz, reconhecimento de fala, ditado por voz, speech to text, voz para texto, comandos de voz
  ro: recunoaștere vocală, recunoașterea vorbirii, dictare vocală, speech to text, comandă vocală
  sk: rozpoznávanie reči, rozpoznávanie hlasu, diktovanie, speech to text
  sl: prepoznavanje govora, razpoznavanje govora, pretvorba govora, narekovanje, speech to text
  sv: taligenkänning, röstigenkänning, tal till text, diktering, röststyrning, speech-to-text
  see: transcription, speech synthesis, natural language processing

speech synthesis:
  bg: синтез на реч, текст в реч, TTS, четене на текст
  cs: syntéza řeči, převod textu na řeč, předčítání, text to speech, TTS
  da: talesyntese, tekst til tale, oplæsning, læse op, oplæsningsprogram, text-to-speech
  de: Sprachsynthese, Text-to-Speech, Sprachausgabe, Vorlesen, Vorlesefunktion
  el: σύνθεση ομιλίας, μετατροπή κειμένου σε ομιλία, κείμενο σε ομιλία, text to speech, TTS
  en: speech synthesis, text to speech, TTS, read aloud, voice generator
  es: síntesis de voz, texto a voz, text to speech, TTS, lector de voz
  et: kõnesüntees, tekst kõneks, TTS
  fi: puhesynteesi, teksti puheeksi, ääneen luku, text-to-speech
  fr: synthèse vocale, synthèse de la parole, text to speech, TTS, voix de synthèse, lecture vocale
  ga: sintéis cainte, téacs go caint, guth sintéiseach, TTS
  hr: sinteza govora, pretvaranje teksta u govor, text to speech, TTS, čitač teksta
  hu: beszédszintézis, szövegfelolvasás, felolvasó program, text-to-speech
  it: sintesi vocale, text to speech, TTS, lettore vocale
  lt: kalbos sintezė, balso sintezė, teksto įgarsinimas, TTS, tekstas į balsą
  lv: runas sintēze, teksts runā, TTS, teksta ierunāšana
  mt: sintesi tad-diskors, test għal diskors, text to speech, TTS
  nl: spraaksynthese, tekst naar spraak, voorleessoftware, voorlezen, text-to-speech
  pl: synteza mowy, tekst na mowę, syntezator mowy, text to speech, TTS, lektor
  pt: síntese de voz, síntese de fala, texto para voz, text to speech, TTS, leitor de voz
  ro: sinteză vocală, sinteza vorbirii, text to speech, TTS, citire text cu voce
  sk: syntéza reči, prevod textu na reč, text to speech, TTS, predčítanie
  sl: sinteza govora, text to speech, TTS, bralnik besedila
  sv: talsyntes, text till tal, text-to-speech, uppläsning, läsa upp text
  see: speech recognition, natural language processing

text recognition:
  bg: оптично разпознаване на символи, разпознаване на текст, OCR, сканиране на текст
  cs: optické rozpoznávání znaků, rozpoznávání textu, OCR, převod na text
  da: optisk tegngenkendelse, tekstgenkendelse, OCR, aflæse tekst, OCR-scanning
  de: Texterkennung, OCR, Handschrifterkennung, Zeichenerkennung, Text erkennen
  el: οπτική αναγνώριση χαρακτήρων, αναγνώριση κειμένου, OCR, σάρωση κειμένου
  en: text recognition, OCR, optical character recognition, handwriting recognition, scan to text, read text from images
  es: reconocimiento óptico de caracteres, reconocimiento de texto, OCR, escaneo OCR
  et: tekstituvastus, optiline märgituvastus, OCR, teksti skannimine
  fi: tekstintunnistus, käsialantunnistus, OCR, tekstin tunnistus, optinen lukeminen, tekstintunnistuksen, käsialantunnistuksen
  fr: reconnaissance optique de caractères, reconnaissance de texte, ROC, OCR, océrisation, lecture automatique, numérisation OCR
  ga: aithint optúil carachtar, aithint téacs, OCR
  hr: optičko prepoznavanje znakova, prepoznavanje teksta, OCR, čitanje teksta
  hu: optikai karakterfelismerés, szövegfelismerés, OCR, kézírás-felismerés, karakterfelismerés
  it: riconoscimento ottico dei caratteri, riconoscimento del testo, OCR, lettura OCR
  lt: optinis simbolių atpažinimas, teksto atpažinimas, OCR, teksto skenavimas
  lv: optiskā rakstzīmju atpazīšana, teksta atpazīšana, OCR, teksta skenēšana
  mt: rikonoxximent ottiku tal-karattri, rikonoxximent tat-test, OCR
  nl: tekstherkenning, optische tekenherkenning, handschriftherkenning, OCR, tekst herkennen, handschrift lezen
  pl: rozpoznawanie tekstu, optyczne rozpoznawanie znaków, OCR, odczyt tekstu
  pt: reconhecimento ótico de caracteres, reconhecimento de texto, OCR, digitalização OCR
  ro: recunoaștere optică a caracterelor, recunoașterea textului, OCR, scanare OCR
  sk: optické rozpoznávanie znakov, rozpoznávanie textu, OCR, prevod na text
  sl: optično prepoznavanje znakov, prepoznavanje besedila, OCR
  sv: textigenkänning, optisk teckenigenkänning, handskriftsigenkänning, OCR, läsa av text, OCR-tolkning
  see: document processing, image recognition

image recognition:
  bg: разпознаване на изображения, класификация на изображения
  cs: rozpoznávání obrazu, klasifikace obrazu, rozpoznání obrázků
  da: billedgenkendelse, billedklassificering, genkende billeder
  de: Bilderkennung, Bildklassifikation, Bilder erkennen
  el: αναγνώριση εικόνας, ταξινόμηση εικόνων
  en: image recognition, image classification
  es: reconocimiento de imágenes, clasificación de imágenes, reconocimiento visual
  et: pildituvastus, piltide tuvastamine, piltide tuvastamise
  fi: kuvantunnistus, kuvien tunnistus, kuvantunnistuksen
  fr: reconnaissance d'images, classification d'images, reconnaissance visuelle, identification d'images
  ga: aithint íomhánna
  hr: prepoznavanje slika, klasifikacija slika
  hu: képfelismerés
  it: riconoscimento di immagini, classificazione di immagini, riconoscimento visivo
  lt: vaizdų atpažinimas
  lv: attēlu atpazīšana
  mt: rikonoxximent tal-immaġni, għarfien tal-immaġni
  nl: beeldherkenning, beelden herkennen
  pl: rozpoznawanie obrazów, klasyfikacja obrazów, rozpoznawanie zdjęć
  pt: reconhecimento de imagem, classificação de imagens, reconhecimento de imagens, reconhecimento visual
  ro: recunoașterea imaginilor, clasificarea imaginilor, recunoașterea pozelor
  sk: rozpoznávanie obrazu, klasifikácia obrazu, rozpoznanie obrázkov
  sl: prepoznavanje slik, razvrščanje slik, prepoznava slik
  sv: bildigenkänning, bildklassificering, känna igen bilder
  see: computer vision, object detection, face recognition, image processing

computer vision:
  bg: компютърно зрение, машинно зрение
  cs: počítačové vidění, strojové vidění, computer vision
  da: computersyn, computer vision, maskinsyn
  de: Computer Vision, maschinelles Sehen, Computersehen, Bildverstehen
  el: υπολογιστική όραση, μηχανική όραση, computer vision
  en: computer vision, machine vision
  es: visión artificial, visión por computador, visión por ordenador, computer vision
  et: masinnägemine, tehisnägemine, raalnägemine, arvutinägemine, masinnägemissüsteem, masinnägemise, tehisnägemise
  fi: konenäkö, tietokonenäkö
  fr: vision par ordinateur, vision artificielle, computer vision, vision industrielle
  ga: ríomhfhís, amharc ríomhaire, ríomhfhíse, ríomhfhísí
  hr: računalni vid, strojni vid, computer vision
  hu: gépi látás, számítógépes látás
  it: visione artificiale, visione computerizzata, computer vision, visione industriale
  lt: kompiuterinė rega, mašininis matymas, computer vision, kompiuterinis matymas
  lv: datorredze, mašīnredze, computer vision
  mt: viżjoni bil-kompjuter, viżjoni artifiċjali, computer vision
  nl: computervisie, computer vision, machinevisie
  pl: widzenie komputerowe, wizja komputerowa, widzenie maszynowe, computer vision
  pt: visão computacional, visão por computador, visão artificial, computer vision
  ro: vedere artificială, viziune computerizată, vedere computerizată, computer vision
  sk: počítačové videnie, strojové videnie, computer vision
  sl: računalniški vid, strojni vid, computer vision
  sv: datorseende, maskinseende, computer vision
  see: image recognition, image processing, video analysis

image processing:
  bg: обработка на изображения, анализ на изображения
  cs: zpracování obrazu, analýza obrazu, úprava obrázků
  da: billedbehandling, billedanalyse, fotoredigering, Photoshop, redigere billeder
  de: Bildverarbeitung, Bildanalyse, Bildbearbeitung, Photoshop, Bilder bearbeiten, Fotobearbeitung
  el: επεξεργασία εικόνας, ανάλυση εικόνας
  en: image processing, image analysis, image editing, image enhancement
  es: procesamiento de imágenes, tratamiento de imágenes, análisis de imágenes, edición de fotos, editar imágenes
  et: pilditöötlus, pildianalüüs, pildi töötlemine, pildianalüüsi
  fi: kuvankäsittely, kuva-analyysi, kuvien muokkaus, kuvanmuokkaus, Photoshop, kuvanmuokkauksen
  fr: traitement d'images, analyse d'images, Photoshop
  ga: próiseáil íomhánna, anailís íomhánna
  hr: obrada slike, obrada slika, analiza slike
  hu: képfeldolgozás, képelemzés, fényképek szerkesztése, Photoshop
  it: elaborazione delle immagini, analisi delle immagini, ritocco foto
  lt: vaizdų apdorojimas, vaizdų analizė
  lv: attēlu apstrāde, attēlu analīze, attēlu apstrāžu
  mt: ipproċessar tal-immaġni, analiżi tal-immaġni
  nl: beeldverwerking, beeldanalyse, beeldbewerking, Photoshop, foto's bewerken
  pl: przetwarzanie obrazów, analiza obrazu, obróbka zdjęć, edycja obrazu
  pt: processamento de imagem, análise de imagem, processamento de imagens, tratamento de imagem, análise de imagens
  ro: prelucrarea imaginilor, procesarea imaginilor, analiza imaginilor
  sk: spracovanie obrazu, analýza obrazu, úprava obrázkov
  sl: obdelava slik, analiza slik, urejanje fotografije
  sv: bildbehandling, bildanalys, fotoredigering, Photoshop, redigera bilder
  see: computer vision, image recognition

face recognition:
  bg: лицево разпознаване, разпознаване на лица
  cs: rozpoznávání obličejů, rozpoznávání tváří, rozpoznání obličeje
  da: ansigtsgenkendelse, genkende ansigter
  de: Gesichtserkennung, Gesichter erkennen, Gesichtsscan
  el: αναγνώριση προσώπου
  en: face recognition, facial recognition, facial ID, face ID
  es: reconocimiento facial, identificación facial, reconocimiento de caras
  et: näotuvastus, näo tuvastamine
  fi: kasvojentunnistus, kasvontunnistus, kasvojen tunnistus, kasvojentunnistuksen, kasvontunnistuksen
  fr: reconnaissance faciale, identification faciale, visage
  ga: aithint aghaidhe
  hr: prepoznavanje lica
  hu: arcfelismerés, arcazonosítás
  it: riconoscimento facciale, riconoscimento del volto
  lt: veido atpažinimas, veidų atpažinimas
  lv: sejas atpazīšana, seju atpazīšana
  mt: rikonoxximent tal-wiċċ, għarfien tal-wiċċ
  nl: gezichtsherkenning, gezichten herkennen, gelaatsherkenning
  pl: rozpoznawanie twarzy
  pt: reconhecimento facial, reconhecimento de rosto, identificação facial
  ro: recunoaștere facială, recunoașterea feței, identificare facială
  sk: rozpoznávanie tváre, rozpoznávanie tvárí, rozpoznanie tváre
  sl: prepoznavanje obrazov, prepoznava obraza
  sv: ansiktsigenkänning, känna igen ansikten
  see: biometrics, image recognition

object detection:
  bg: откриване на обекти, разпознаване на обекти
  cs: detekce objektů, rozpoznávání objektů
  da: objektdetektion, objektgenkendelse
  de: Objekterkennung, Objektdetektion
  el: ανίχνευση αντικειμένων, αναγνώριση αντικειμένων, εντοπισμός αντικειμένων
  en: object detection, object recognition, object tracking
  es: detección de objetos, reconocimiento de objetos
  et: objektituvastus, objektide tuvastamine, objektide tuvastamise
  fi: kohteentunnistus, esineentunnistus, kohteentunnistuksen, esineentunnistuksen
  fr: détection d'objets, reconnaissance d'objets
  ga: brath réad, aithint réad
  hr: detekcija objekata, prepoznavanje objekata
  hu: objektumfelismerés, tárgyfelismerés
  it: rilevamento di oggetti, riconoscimento di oggetti
  lt: objektų atpažinimas, objektų aptikimas
  lv: objektu atpazīšana, objektu noteikšana
  mt: sejbien ta' oġġetti, rikonoxximent tal-oġġetti
  nl: objectherkenning, objectdetectie
  pl: wykrywanie obiektów, rozpoznawanie obiektów
  pt: deteção de objetos, detecção de objetos, reconhecimento de objetos
  ro: detectarea obiectelor, recunoașterea obiectelor
  sk: detekcia objektov, rozpoznávanie objektov
  sl: zaznavanje predmetov, prepoznavanje predmetov
  sv: objektigenkänning, objektdetektering
  see: image recognition, computer vision

number plate recognition:
  bg: разпознаване на регистрационни номера
  cs: rozpoznávání registračních značek, čtení SPZ, rozpoznání SPZ
  da: nummerpladegenkendelse, ANPR, nummerpladescanner
  de: Kennzeichenerkennung, Nummernschilderkennung, Nummernschild erkennen
  el: αναγνώριση πινακίδων κυκλοφορίας, αναγνώριση πινακίδων, ANPR
  en: number plate recognition, license plate recognition, ANPR, plate reader, ALPR
  es: reconocimiento de matrículas, lectura de matrículas, lector de matrículas, ANPR
  et: numbrimärgi tuvastus, numbrituvastus
  fi: rekisterikilven tunnistus, rekisterikilpien tunnistus
  fr: reconnaissance de plaques d'immatriculation, lecture de plaques, LAPI, ANPR, lecture automatique plaques
  ga: aithint uimhirphlátaí
  hr: prepoznavanje registarskih oznaka, prepoznavanje registarskih tablica, očitavanje tablica, ANPR
  hu: rendszámfelismerés
  it: riconoscimento targhe, lettura targhe, lettore targhe, OCR targhe
  lt: valstybinių numerių atpažinimas, numerių atpažinimas
  lv: numura zīmju atpazīšana, numurzīmju atpazīšana
  mt: rikonoxximent tal-pjanċi, rikonoxximent tan-numri tar-reġistrazzjoni
  nl: kentekenherkenning, nummerplaatherkenning, ANPR, kentekencamera, ANPR-camera
  pl: rozpoznawanie tablic rejestracyjnych, odczyt tablic rejestracyjnych, ANPR
  pt: reconhecimento de matrículas, reconhecimento de placas, leitura de matrículas, ANPR
  ro: recunoașterea numerelor de înmatriculare, citire numere auto, recunoaștere numere auto, ANPR
  sk: rozpoznávanie evidenčných čísel, rozpoznávanie ŠPZ
  sl: prepoznavanje registrskih tablic, prepoznava tablic, ANPR
  sv: registreringsskyltavläsning, nummerplåtsigenkänning, ANPR
  see: text recognition, object detection, video surveillance

video analysis:
  bg: видеоанализ, анализ на видео
  cs: analýza videa, videoanalýza
  da: videoanalyse
  de: Videoanalyse, Videoanalytik, Videoauswertung
  el: ανάλυση βίντεο
  en: video analysis, video analytics
  es: análisis de vídeo, videoanálisis, analítica de vídeo
  et: videoanalüüs, videoanalüütika, videoanalüüsi
  fi: videoanalyysi, videoanalytiikka
  fr: analyse vidéo, analyse de vidéos, vidéo intelligente, vidéosurveillance algorithmique
  ga: anailís físe
  hr: analiza videozapisa, videoanaliza
  hu: videóelemzés, videoanalitika, videoanalitikai
  it: analisi video, videoanalisi
  lt: vaizdo įrašų analizė, vaizdo analitika
  lv: video analīze, videoanalītika
  mt: analiżi tal-vidjo
  nl: videoanalyse
  pl: analiza wideo, analityka wideo, analiza nagrań
  pt: análise de vídeo, videoanálise
  ro: analiză video
  sk: analýza videa, videoanalýza
  sl: analiza videoposnetkov, videoanaliza
  sv: videoanalys
  see: computer vision, video surveillance, object detection

image generation:
  bg: генериране на изображения, AI снимки, генератор на изображения
  cs: generování obrázků, generátor obrázků, AI obrázky
  da: billedgenerering, lave billeder, AI-billeder, billedgenerator
  de: Bildgenerierung, Bilderzeugung, KI-Bilder, Bildgenerator, Bilder erstellen
  el: δημιουργία εικόνων, παραγωγή εικόνων
  en: image generation, text to image, AI images, create images
  es: generación de imágenes, generador de imágenes, crear imágenes
  et: pildiloome, piltide genereerimine, pildigeneraator, pildi loomine, piltide genereerimise
  fi: kuvien luonti, kuvien generointi, tekoälykuvat, kuvageneraattori
  fr: génération d'images, créer une image, text to image
  ga: giniúint íomhánna, cruthú íomhánna
  hr: generiranje slika, generator slika, AI slike
  hu: képgenerálás, képgenerátor, képek készítése, AI-képek
  it: generazione di immagini
  lt: vaizdų generavimas, paveikslėlių generavimas, paveikslėlių kūrimas
  lv: attēlu ģenerēšana, attēlu veidošana, attēlu ģenerators
  mt: ġenerazzjoni ta' immaġnijiet, ħolqien ta' stampi
  nl: beeldgeneratie, afbeeldingen genereren, AI-afbeeldingen, plaatjes maken
  pl: generowanie obrazów, generator obrazów, tworzenie obrazów AI
  pt: geração de imagens, gerador de imagens, criar imagens, imagem por IA
  ro: generarea imaginilor, creare imagini
  sk: generovanie obrázkov, generátor obrázkov, AI obrázky
  sl: ustvarjanje slik, generiranje slik, generator slik, AI slike
  sv: bildgenerering, skapa bilder, AI-bilder, bildgenerator
  see: generative AI, deepfake

deepfake:
  bg: дийпфейк, дълбок фалшификат, deepfake, фалшиво видео
  cs: deepfake, falešné video
  da: deepfake, falske videoer
  de: Deepfake, gefälschte Videos
  el: deepfake, βαθυπαραποίηση, deepfakes
  en: deepfake, deep fake
  es: ultrafalso, deepfake, ultrasuplantación, vídeos falsos, ultrafalsificación
  et: süvavõltsing, deepfake
  fi: syväväärennös, deepfake, väärennetty video, syväväärennöksen
  fr: hypertrucage, deepfake, deep fake, vidéo truquée, images truquées
  ga: domhainbhrionnú, deepfake, domhainbhrionnaithe
  hr: deepfake, deep fake, lažni video
  hu: deepfake, mélyhamisítvány, hamis videó
  it: deepfake, video falsi, deep fake
  lt: giluminė klastotė, deepfake
  lv: dziļviltojums, deepfake
  mt: deepfake, falsifikazzjoni profonda
  nl: deepfake, nepvideo
  pl: deepfake, fałszywe nagranie
  pt: deepfake, falsificação profunda, vídeos falsos
  ro: deepfake, videoclipuri false, deep fake
  sk: deepfake, falošné video
  sl: globoki ponaredek, deepfake
  sv: deepfake, djupfejk, falska videor
  see: disinformation, image generation

automatic summarisation:
  bg: автоматично резюмиране, обобщаване на текст, резюме, резюмиране
  cs: automatická sumarizace, shrnutí textu, shrnutí, sumarizace
  da: automatisk resumé, tekstresumé, resumé, opsummere, sammenfatte
  de: Textzusammenfassung, automatische Zusammenfassung, Zusammenfassung
  el: αυτόματη περίληψη, σύνοψη κειμένου, περίληψη, σύνοψη, περίληψη κειμένων
  en: automatic summarisation, text summarization, summarisation, ?summary, summarize
  es: resumen automático, resumen de textos, resumir
  et: automaatne kokkuvõte, teksti kokkuvõtmine, kokkuvõte, kokkuvõtte tegemine, kokkuvõtte tegemise
  fi: automaattinen tiivistäminen, tekstin tiivistäminen, tiivistelmä, yhteenveto, tiivistää, yhteenvedon
  fr: résumé automatique, synthèse de texte, résumer, résumé de texte, synthèse automatique
  ga: achoimriú uathoibríoch, achoimriú téacs, achoimre, achoimriú, achoimrithe
  hr: automatsko sažimanje, sažimanje teksta, sažetak, sažeci, sažeti tekst
  hu: automatikus összefoglalás, szövegösszefoglalás, összefoglaló, összefoglalás
  it: riassunto automatico, sintesi di testi, riassumere, riassunto, sintesi automatica
  lt: automatinis santraukų sudarymas, teksto santrauka, santrauka
  lv: automātisks kopsavilkums, teksta kopsavilkums, kopsavilkums
  mt: sommarju awtomatiku, sommarju tat-test, sommarju, fil-qosor
  nl: automatische samenvatting, tekstsamenvatting, samenvatten
  pl: automatyczne streszczanie, streszczenie tekstu, streszczenie, streszczać, podsumowanie tekstu
  pt: resumo automático, sumarização de texto, resumir texto, resumir
  ro: rezumare automată, rezumarea textelor, ?rezumat
  sk: automatická sumarizácia, zhrnutie textu, zhrnutie, sumarizácia
  sl: samodejno povzemanje, povzemanje besedil, povzetek, povzetki, povzeti besedilo
  sv: automatisk sammanfattning, textsammanfattning, sammanfatta, sammanfattning
  see: natural language processing, text mining

text mining:
  bg: анализ на текст, извличане на информация от текст
  cs: analýza textu, dolování z textu, vytěžování textu
  da: tekstanalyse, text mining
  de: Textanalyse, Text Mining, Textauswertung, Textmining
  el: ανάλυση κειμένου, εξόρυξη κειμένου, text mining
  en: text mining, text analysis, text analytics, information extraction
  es: análisis de textos, minería de textos, extracción de información, text mining, análisis textual
  et: tekstianalüüs, tekstikaeve, tekstianalüüsi
  fi: tekstianalyysi, tekstinlouhinta
  fr: analyse de texte, fouille de textes, extraction d'information, text mining, analyse textuelle
  ga: anailís téacs, mianadóireacht téacs
  hr: analiza teksta, rudarenje teksta
  hu: szövegelemzés, szövegbányászat, szövegbányászati
  it: analisi del testo, estrazione di testo, text mining, analisi testuale
  lt: teksto analizė, tekstų gavyba
  lv: teksta analīze, tekstizrace
  mt: analiżi tat-test, estrazzjoni tat-test
  nl: tekstanalyse, textmining, text mining
  pl: analiza tekstu, eksploracja tekstu, text mining
  pt: análise de texto, mineração de texto, prospeção de textos, text mining, análise textual
  ro: analiza textului, extragerea textului, text mining
  sk: analýza textu, dolovanie z textu
  sl: analiza besedil, besedilno rudarjenje
  sv: textanalys, textutvinning, text mining
  see: natural language processing, data mining, sentiment analysis

sentiment analysis:
  bg: анализ на настроенията, анализ на мнения
  cs: analýza sentimentu, analýza názorů
  da: sentimentanalyse, holdningsanalyse
  de: Sentimentanalyse, Stimmungsanalyse
  el: ανάλυση συναισθήματος, ανάλυση γνώμης
  en: sentiment analysis, opinion mining
  es: análisis de sentimientos, análisis de opiniones
  et: meelsusanalüüs, meelestatuse analüüs, meelsusanalüüsi, meelestatuse analüüsi
  fi: sentimenttianalyysi, tunneanalyysi
  fr: analyse de sentiments, analyse d'opinions, analyse des avis
  ga: anailís meoin
  hr: analiza sentimenta, analiza mišljenja
  hu: véleményelemzés, érzelemelemzés, szentimentelemzés
  it: analisi del sentiment, analisi dei sentimenti, sentiment analysis, sentiment
  lt: nuotaikų analizė, sentimentų analizė
  lv: noskaņojuma analīze, sentimenta analīze
  mt: analiżi tas-sentimenti
  nl: sentimentanalyse
  pl: analiza sentymentu, analiza wydźwięku, analiza opinii
  pt: análise de sentimentos
  ro: analiza sentimentelor
  sk: analýza sentimentu
  sl: analiza sentimenta, analiza razpoloženja, analiza mnenj
  sv: sentimentanalys, attitydanalys
  see: text mining, natural language processing

entity recognition:
  bg: разпознаване на именувани обекти, разпознаване на имена
  cs: rozpoznávání pojmenovaných entit
  da: navnegenkendelse, entitetsgenkendelse
  de: Eigennamenerkennung, Entitätserkennung, NER
  el: αναγνώριση ονομαστικών οντοτήτων, NER
  en: entity recognition, named entity recognition, NER
  es: reconocimiento de entidades
  et: nimeüksuste tuvastus, nimeolemite tuvastus
  fi: nimettyjen entiteettien tunnistus, nimientunnistus, nimientunnistuksen
  fr: reconnaissance d'entités nommées, REN, extraction d'entités, NER
  ga: aithint aonán ainmnithe
  hr: prepoznavanje imenovanih entiteta
  hu: névelem-felismerés, tulajdonnév-felismerés
  it: riconoscimento di entità
  lt: įvardytų esybių atpažinimas
  lv: nosaukto entitāšu atpazīšana, entitāšu atpazīšana
  mt: rikonoxximent tal-entitajiet
  nl: entiteitherkenning, herkenning van entiteiten
  pl: rozpoznawanie nazw własnych, rozpoznawanie jednostek nazewniczych
  pt: reconhecimento de entidades
  ro: recunoașterea entităților
  sk: rozpoznávanie pomenovaných entít
  sl: prepoznavanje imenskih entitet
  sv: namnigenkänning, entitetsigenkänning
  see: text mining, natural language processing

data classification:
  bg: автоматична класификация, класификация на текст
  cs: klasifikace dat, klasifikace textu
  da: dataklassificering, tekstklassificering
  de: Datenklassifikation, Textklassifikation, Klassifikator, Klassifizierung, Klassifikation, klassifizieren
  el: ταξινόμηση δεδομένων, ταξινόμηση κειμένου, κατηγοριοποίηση δεδομένων, κατηγοριοποίηση
  en: data classification, text classification, classifier, categorisation, document classification
  es: clasificación de datos, clasificación de textos, clasificación automática, categorización
  et: andmete liigitamine, teksti liigitamine, klassifitseerimine, andmete liigitamise, klassifitseerimise
  fi: datan luokittelu, tekstin luokittelu
  fr: classification de données, classification de textes, classification automatique, catégorisation, classer des données
  ga: aicmiú sonraí, aicmiú téacs
  hr: klasifikacija podataka, klasifikacija teksta
  hu: adatosztályozás, szövegosztályozás
  it: classificazione dei dati, classificazione di testi, classificazione automatica, categorizzazione
  lt: duomenų klasifikavimas, teksto klasifikavimas
  lv: datu klasifikācija, teksta klasifikācija
  mt: klassifikazzjoni tad-data, klassifikazzjoni tat-test
  nl: dataclassificatie, tekstclassificatie
  pl: klasyfikacja danych, klasyfikacja tekstu
  pt: classificação de dados, classificação de textos, classificação automática, categorização
  ro: clasificarea datelor, clasificarea textelor, clasificare automată, categorizare
  sk: klasifikácia údajov, klasifikácia textu
  sl: razvrščanje podatkov, razvrščanje besedil
  sv: dataklassificering, textklassificering
  see: machine learning, cluster analysis

language detection:
  bg: разпознаване на език, определяне на език
  cs: detekce jazyka, rozpoznání jazyka
  da: sproggenkendelse, sprogdetektion
  de: Sprachidentifikation, Sprachenerkennung, Sprache erkennen
  el: ανίχνευση γλώσσας, αναγνώριση γλώσσας
  en: language detection, language identification
  es: detección de idioma, identificación del idioma
  et: keeletuvastus
  fi: kielentunnistus, kielentunnistuksen
  fr: détection de langue, identification de la langue
  ga: aithint teanga, brath teanga
  hr: prepoznavanje jezika, otkrivanje jezika
  hu: nyelvfelismerés, nyelvazonosítás
  it: rilevamento della lingua, identificazione della lingua
  lt: kalbos nustatymas
  lv: valodas noteikšana
  mt: identifikazzjoni tal-lingwa, sejbien tal-lingwa
  nl: taaldetectie, taalherkenning, taal herkennen
  pl: wykrywanie języka, rozpoznawanie języka
  pt: deteção de idioma, identificação de idioma, detecção de idioma, detetar língua
  ro: detectarea limbii, identificarea limbii
  sk: detekcia jazyka, rozpoznanie jazyka
  sl: zaznavanje jezika, prepoznavanje jezika
  sv: språkdetektering, språkidentifiering
  see: natural language processing, machine translation

search engine:
  bg: търсачка, търсеща машина, търсене в интернет, Google, търся
  cs: vyhledávač, fulltextové vyhledávání, vyhledávání, hledat, Google, Seznam, hledání
  da: søgemaskine, fritekstsøgning, søgefunktion, Google
  de: Suchmaschine, Suchdienst, Volltextsuche, Suchfunktion, ?Suche, Google
  el: μηχανή αναζήτησης, αναζήτηση κειμένου, Google
  en: search engine, full-text search, enterprise search, search engines, Google
  es: buscador, motor de búsqueda, Google
  et: otsingumootor, otsimootor, otsing, Google
  fi: hakukone, tekstihaku, hakutoiminto, Google, ?haku, tekstihaun, hakutoiminnon
  fr: moteur de recherche, recherche plein texte, Google, Qwant, référencement naturel
  ga: inneall cuardaigh, cuardach gréasáin, Google
  hr: tražilica, pretraživač, pretraživanje, tražiti, Google, pretraživati
  hu: keresőmotor, keresőgép, keresőprogram, kereső, Google, keresni, keresőprogramok
  it: motore di ricerca, Google, ricerca full text
  lt: paieškos sistema, paieškos variklis, Google, paieška internete
  lv: meklētājprogramma, meklētājs, Google, meklēšana internetā
  mt: magna tat-tiftix, search engine, Google, tiftix fl-internet
  nl: zoekmachine, Google, zoekfunctie, doorzoeken
  pl: wyszukiwarka, wyszukiwarka internetowa, szukanie, szukać, wyszukiwanie, wyszukiwarek, Google
  pt: motor de busca, motor de pesquisa, buscador, Google
  ro: motor de căutare, motoare de căutare, Google
  sk: vyhľadávač, fulltextové vyhľadávanie, vyhľadávanie, hľadať, Google, hľadanie
  sl: iskalnik, spletni iskalnik, iskanje, iskati, Google, poišči
  sv: sökmotor, söktjänst, fritextsökning, sökfunktion, Google, fritextsök
  see: semantic search

semantic search:
  bg: семантично търсене, смислово търсене
  cs: sémantické vyhledávání
  da: semantisk søgning, intelligent søgning
  de: semantische Suche, Vektorsuche, intelligente Suche
  el: σημασιολογική αναζήτηση, έξυπνη αναζήτηση
  en: semantic search, vector search
  es: búsqueda semántica, búsqueda vectorial
  et: semantiline otsing, tähenduspõhine otsing
  fi: semanttinen haku, älykäs haku
  fr: recherche sémantique, recherche vectorielle
  ga: cuardach séimeantach
  hr: semantičko pretraživanje
  hu: szemantikus keresés, okos keresés
  it: ricerca semantica, ricerca vettoriale
  lt: semantinė paieška
  lv: semantiskā meklēšana
  mt: tiftix semantiku
  nl: semantisch zoeken, vectorzoekmachine, slim zoeken
  pl: wyszukiwanie semantyczne, wyszukiwanie znaczeniowe
  pt: pesquisa semântica, busca semântica
  ro: căutare semantică
  sk: sémantické vyhľadávanie
  sl: semantično iskanje
  sv: semantisk sökning, smart sökning
  see: search engine, retrieval-augmented generation, text embedding

retrieval-augmented generation:
  bg: генериране с извличане на информация, RAG
  cs: generování s vyhledáváním, RAG
  da: søgebaseret tekstgenerering, RAG
  de: abrufgestützte Generierung, RAG
  el: παραγωγή με ανάκτηση πληροφοριών, RAG
  en: retrieval-augmented generation, RAG
  es: generación aumentada por recuperación, RAG
  et: otsingupõhine tekstiloome, RAG
  fi: hakuavusteinen generointi, RAG
  fr: génération augmentée par récupération, génération à enrichissement contextuel, RAG, génération augmentée
  ga: giniúint bunaithe ar aisghabháil, RAG
  hr: generiranje potpomognuto dohvaćanjem, RAG
  hu: visszakereséssel bővített generálás, RAG
  it: generazione aumentata dal recupero, RAG
  lt: paieška papildytas generavimas, RAG
  lv: ar izgūšanu papildināta ģenerēšana, RAG
  mt: ġenerazzjoni msaħħa bl-irkupru, RAG
  nl: zoekondersteunde tekstgeneratie, RAG
  pl: generowanie wspomagane wyszukiwaniem, RAG
  pt: geração aumentada por recuperação, RAG
  ro: generare augmentată prin regăsire, RAG
  sk: generovanie rozšírené o vyhľadávanie, RAG
  sl: generiranje z razširjenim pridobivanjem, RAG
  sv: sökförstärkt generering, RAG
  see: language model, semantic search

text embedding:
  bg: векторно представяне, вграждане на текст
  cs: vektorová reprezentace, embedding
  da: indlejring, embedding, vektorrepræsentation
  de: Einbettung, Embedding, Worteinbettung, Vektorrepräsentation
  el: διανυσματική αναπαράσταση, ενσωμάτωση λέξεων, embeddings
  en: text embedding, embedding, word embedding
  es: incrustación de palabras, representación vectorial, embedding, embeddings, vectorización
  et: sõnavektor, vektoresitus
  fi: sanaupotus, vektoriesitys, sanaupotuksen, vektoriesityksen
  fr: plongement lexical, plongement de mots, représentation vectorielle, embedding, vectorisation
  ga: leabú focal, leabú téacs
  hr: vektorski prikaz, vektorska reprezentacija, embedding
  hu: szóbeágyazás, beágyazás, vektoros reprezentáció
  it: rappresentazione vettoriale, embedding, embeddings, vettorizzazione
  lt: žodžių įterptis, vektorinis vaizdavimas, žodžių įterpčių
  lv: vārdu iegulšana, vektoru attēlojums
  mt: rappreżentazzjoni vettorjali, embedding
  nl: woordembedding, embedding, vectorrepresentatie
  pl: osadzanie słów, reprezentacja wektorowa, embedding, wektory słów
  pt: representação vetorial, incorporação de palavras, embedding
  ro: reprezentare vectorială, încorporarea cuvintelor
  sk: vektorová reprezentácia, embedding
  sl: vektorska vložitev, vektorska predstavitev, embedding, vektorske vložitve, vektorske predstavitve
  sv: ordinbäddning, inbäddning, vektorrepresentation
  see: semantic search, language model

recommendation system:
  bg: препоръчваща система, система за препоръки, препоръки за продукти
  cs: doporučovací systém, doporučování, doporučení produktů
  da: anbefalingssystem, anbefalinger
  de: Empfehlungssystem, Empfehlungsdienst, Empfehlungen, Recommender
  el: σύστημα συστάσεων, προτάσεις προϊόντων, εξατομικευμένες προτάσεις
  en: recommendation system, recommender system, recommendation engine, ?recommendations, personalised recommendations
  es: sistema de recomendación, recomendador, recomendaciones personalizadas, recomendación de productos
  et: soovitussüsteem, soovitused
  fi: suosittelujärjestelmä, suosittelu, suositukset
  fr: système de recommandation, moteur de recommandation, suggestions personnalisées, recommandation de produits
  ga: córas moltaí, moltaí
  hr: sustav za preporuke, sustav preporuka, preporuke proizvoda
  hu: ajánlórendszer
  it: sistema di raccomandazione, suggerimenti personalizzati, consigli personalizzati
  lt: rekomendacijų sistema, rekomendavimo sistema
  lv: ieteikumu sistēma, ieteikumi produktiem
  mt: sistema ta' rakkomandazzjoni
  nl: aanbevelingssysteem, aanbevelingen
  pl: system rekomendacji, system rekomendacyjny, rekomendacje, polecanie produktów, silnik rekomendacji
  pt: sistema de recomendação, recomendação, recomendações personalizadas, recomendação de produtos
  ro: sistem de recomandare, recomandări personalizate, sisteme de recomandare
  sk: odporúčací systém, odporúčania produktov
  sl: priporočilni sistem, priporočila izdelkov
  sv: rekommendationssystem, rekommendationsmotor
  see: machine learning, customer analysis

knowledge graph:
  bg: граф на знанието, граф на знания
  cs: znalostní graf
  da: vidensgraf, videngraf
  de: Wissensgraph, Knowledge Graph
  el: γράφος γνώσης, knowledge graph, γράφημα γνώσης
  en: knowledge graph
  es: grafo de conocimiento
  et: teadmusgraaf
  fi: tietämysgraafi, tietämysverkko
  fr: graphe de connaissances, knowledge graph
  ga: graf eolais
  hr: graf znanja
  hu: tudásgráf
  it: grafo della conoscenza, grafo di conoscenza, knowledge graph
  lt: žinių grafas
  lv: zināšanu grafs
  mt: graff tal-għarfien
  nl: kennisgraaf, kennisgrafiek, knowledge graph
  pl: graf wiedzy
  pt: grafo de conhecimento
  ro: graf de cunoștințe
  sk: znalostný graf
  sl: graf znanja
  sv: kunskapsgraf
  see: ontology, knowledge base

ontology:
  bg: онтология
  cs: ontologie
  da: ontologi
  de: Ontologie
  el: οντολογία
  en: ontology
  es: ontología
  et: ontoloogia
  fi: ontologia
  fr: ontologie
  ga: ointeolaíocht, onteolaíocht, ointeolaíochta, onteolaíochta
  hr: ontologija
  hu: ontológia, ontológiai
  it: ontologia
  lt: ontologija
  lv: ontoloģija
  mt: ontoloġija
  nl: ontologie
  pl: ontologia
  pt: ontologia
  ro: ontologie
  sk: ontológia, ontológií
  sl: ontologija
  sv: ontologi
  see: knowledge graph, terminology

terminology:
  bg: терминология, терминологичен речник, термини, специализирани думи
  cs: terminologie, názvosloví, odborné výrazy, pojmy
  da: terminologi, termbase
  de: Terminologie, Fachwortschatz, Terminologiedatenbank, Fachbegriffe, Begriffe
  el: ορολογία, βάση ορολογίας, θησαυρός όρων
  en: terminology, term base, termbase
  es: terminología, base terminológica
  et: terminoloogia, terminibaas, terminid, oskussõnad, terminibaasi
  fi: terminologia, termipankki, termistö, termipankin
  fr: terminologie, base terminologique
  ga: téarmaíocht, bunachar téarmaíochta, téarmaí, téarma, téarmaíochta
  hr: nazivlje, terminologija, stručni izrazi
  hu: terminológia, szakszókincs, terminológiai
  it: terminologia, base terminologica
  lt: terminija, terminų bankas, terminologija, terminas žodynas
  lv: terminoloģija, terminu datubāze
  mt: terminoloġija, termini
  nl: terminologie, terminologiebank
  pl: terminologia, baza terminologiczna, słownictwo, terminy fachowe
  pt: terminologia, base terminológica
  ro: terminologie, bază terminologică
  sk: terminológia, názvoslovie, odborné výrazy, pojmy, terminológií
  sl: terminologija, terminološka zbirka, strokovni izrazi, izrazje
  sv: terminologi, termbank
  see: dictionary, translation, ontology

dictionary:
  bg: речник, глосар, речници, тълковен речник
  cs: slovník, glosář, tezaurus, tezauru
  da: ordbog, ordliste, glossar, leksikon, Den Danske Ordbog
  de: Wörterbuch, Glossar, Wortschatz, Lexikon, Duden
  el: λεξικό, γλωσσάρι, γλωσσάριο
  en: dictionary, glossary, vocabulary, lexicon, ?definition, thesaurus
  es: diccionario, glosario, vocabulario, definición de palabras, tesauro
  et: sõnastik, sõnaraamat, sõnaraamatud
  fi: sanakirja, sanasto, sanaluettelo
  fr: dictionnaire, glossaire, lexique, ?définition, vocabulaire, thésaurus
  ga: foclóir, gluais, foclóirí, foclóra
  hr: rječnik, pojmovnik, rječnici, tezaurus, pojmovnici, leksikon
  hu: szótár, szójegyzék, szókincs, lexikon
  it: dizionario, glossario, vocabolario, significato delle parole, thesaurus
  lt: žodynas, žodynėlis
  lv: vārdnīca, glosārijs
  mt: dizzjunarju, glossarju, kelma Maltija
  nl: woordenboek, woordenlijst, Van Dale, woordenschat, glossarium
  pl: słownik, glosariusz, tezaurus
  pt: dicionário, glossário, vocabulário, significado de palavras, tesauro
  ro: dicționar, glosar, dicționare, DEX, vocabular, ?definiții
  sk: slovník, glosár
  sl: slovar, glosar, slovarji, tezaver, SSKJ
  sv: ordbok, ordlista, lexikon, ordböcker, SAOL
  see: terminology, text corpus

text corpus:
  bg: езиков корпус, текстов корпус
  cs: jazykový korpus, textový korpus
  da: tekstkorpus, sprogkorpus
  de: Textkorpus, Korpus, Sprachkorpus
  el: σώμα κειμένων, κειμενικό σώμα
  en: text corpus, corpus, corpora, parallel corpus
  es: corpus lingüístico, corpus textual, corpus
  et: tekstikorpus, keelekorpus
  fi: tekstikorpus, korpus, tekstiaineisto, tekstikorpuksen, korpuksen
  fr: corpus de textes, corpus linguistique, corpus
  ga: corpas téacs, corpas, corpais
  hr: jezični korpus, korpus tekstova
  hu: szövegkorpusz, korpusz
  it: corpus di testi, corpus linguistico, corpus
  lt: tekstynas, kalbos tekstynas
  lv: teksta korpuss, valodas korpuss
  mt: corpus tat-test, corpus lingwistiku
  nl: tekstcorpus, taalcorpus
  pl: korpus tekstów, korpus językowy, korpus
  pt: corpus linguístico, corpus textual, córpus
  ro: corpus de texte, corpus lingvistic
  sk: textový korpus, jazykový korpus
  sl: besedilni korpus, jezikovni korpus
  sv: textkorpus, språkkorpus
  see: natural language processing, training data

transcription:
  bg: транскрипция, транскрибиране, запис в текст, препис на запис
  cs: přepis řeči, přepis nahrávek, přepis, přepis hovoru, transkripce, přepsat nahrávku
  da: transskription, transskribering, transskribere, udskrive interview
  de: Transkription, Verschriftlichung, Transkript, transkribieren, abtippen
  el: μεταγραφή, απομαγνητοφώνηση, απομαγνητοφωνώ, μετατροπή ήχου κειμένου
  en: transcription, transcript, transcribe, transcribing audio
  es: transcripción, transcribir, transcribir audio
  et: transkriptsioon, transkribeerimine, helifail tekstiks, üleskirjutus, transkribeerimise
  fi: litterointi, puheen tekstiksi muuttaminen, litteroida, puhtaaksikirjoitus, litteroinnin, puhtaaksikirjoituksen
  fr: transcription, retranscription, transcrire, retranscrire, prise de notes
  ga: tras-scríobh, trascríobh, tras-scríbhinn
  hr: transkripcija, prijepis, prijepis razgovora, pretipkavanje, transkribirati
  hu: leiratozás, hanganyag leirata, leirat, hangból szöveg, legépelés, leiratok
  it: trascrizione, sbobinatura, trascrivere, trascrizione audio
  lt: transkribavimas, transkripcija, iššifravimas
  lv: transkripcija, transkribēšana, audio pārvēršana tekstā, atšifrēšana
  mt: traskrizzjoni
  nl: transcriptie, transcriberen, uitschrijven, uittypen
  pl: transkrypcja, przepisywanie nagrań, spisywanie nagrań, zapis rozmowy, transkrybować
  pt: transcrição, transcrever, transcrições, transcrição de áudio
  ro: transcriere, transcript, transcriere audio
  sk: prepis reči, prepis nahrávok, prepis, transkripcia, prepísať nahrávku, transkripcií
  sl: prepis govora, transkripcija, prepis, prepisovanje posnetkov, prepisati posnetek
  sv: transkribering, transkription, transkribera, skriva ut intervju
  see: speech recognition, subtitles

subtitles:
  bg: субтитри
  cs: titulky, titulky k filmu
  da: undertekster, undertekst, tekstning
  de: Untertitel, Untertitelung
  el: υπότιτλοι, υποτιτλισμός
  en: subtitles, subtitle, captions, captioning, closed captions
  es: subtítulos, subtitulado
  et: subtiitrid, subtitreerimine, subtiiter, subtitreerimise
  fi: tekstitys, tekstitykset, tekstittää, tekstittäminen, tekstittämisen
  fr: sous-titres, sous-titrage
  ga: fotheidil, fotheideal, fotheidealú, fotheidealaithe
  hr: titlovi, podnaslovi, prijevod filma
  hu: felirat, feliratozás, feliratok
  it: sottotitoli, sottotitolazione
  lt: subtitrai, titrai, subtitravimas
  lv: subtitri, subtitrēšana, titri
  mt: sottotitoli, subtitles
  nl: ondertiteling, ondertitels
  pl: napisy, napisy filmowe, napisy do filmów
  pt: legendas, legendagem, legendagem de vídeo
  ro: subtitrări, subtitrare, titrare
  sk: titulky, titulky k filmom
  sl: podnapisi
  sv: undertexter, undertext, textning, texta film
  see: transcription, translation

spell checking:
  bg: проверка на правописа, правописна проверка, правопис, коректор, граматика
  cs: kontrola pravopisu, pravopis, korektura, gramatika
  da: stavekontrol, grammatikkontrol, korrekturlæsning, stave, stavning, korrektur
  de: Rechtschreibprüfung, Grammatikprüfung, Korrektorat, Korrekturlesen, Lektorat, Rechtschreibung
  el: ορθογραφικός έλεγχος, γραμματικός έλεγχος, ορθογραφία, διόρθωση κειμένου, διορθωτής κειμένου
  en: spell checking, spell checker, grammar checker, proofreading, spellcheck, spelling, grammar
  es: corrector ortográfico, corrección ortográfica, ortografía, faltas de ortografía, gramática
  et: õigekirjakontroll, speller, grammatikakontroll, keelekorrektuur, õigekiri, õigekirja
  fi: oikeinkirjoituksen tarkistus, oikoluku, oikolukija, kielentarkistus, kielenhuolto, kielioppi, oikoluvun
  fr: correcteur orthographique, correction orthographique, orthographe, correcteur, grammaire, fautes d'orthographe
  ga: seiceálaí litrithe, seiceáil litrithe, gramadach, litriú, GaelSpell, litrithe
  hr: provjera pravopisa, pravopis, lektura, lektor, gramatika
  hu: helyesírás-ellenőrzés, helyesírás, nyelvtani ellenőrzés, korrektúra, korrektúrák
  it: correttore ortografico, controllo ortografico, ortografia, grammatica, errori di ortografia
  lt: rašybos tikrinimas, gramatikos tikrinimas, rašybos klaidos, teksto taisymas
  lv: pareizrakstības pārbaude, gramatikas pārbaude, pareizrakstība, korektūra, gramatikas pārbaužu
  mt: kontroll tal-ortografija, ortografija, grammatika, spell checker
  nl: spellingcontrole, spellingchecker, spelling, grammaticacontrole, proeflezen, taalcontrole
  pl: sprawdzanie pisowni, korekta tekstu, korekta, sprawdzanie gramatyki, autokorekta, poprawność językowa
  pt: corretor ortográfico, verificação ortográfica, ortografia, erros ortográficos, gramática, ?corretor
  ro: corector ortografic, verificarea ortografiei, ortografie, gramatică, greșeli de scriere
  sk: kontrola pravopisu, pravopis, korektúra, gramatika
  sl: črkovalnik, preverjanje črkovanja, pravopis, lektoriranje, slovnica, lektor
  sv: stavningskontroll, rättstavning, korrekturläsning, stavning, språkgranskning, grammatikkontroll
  see: natural language processing, dictionary

document processing:
  bg: обработка на документи, цифровизация на документи
  cs: zpracování dokumentů, vytěžování dokumentů
  da: dokumentbehandling, dokumentscanning, aflæse dokumenter
  de: Dokumentenverarbeitung, Dokumentenerkennung, Dokumentenanalyse, Dokumente auslesen, IDP
  el: επεξεργασία εγγράφων, ψηφιοποίηση εγγράφων, αυτόματη επεξεργασία εγγράφων
  en: document processing, document analysis, document understanding, intelligent document processing
  es: procesamiento de documentos, digitalización de documentos, captura de documentos
  et: dokumenditöötlus, dokumentide töötlemine, dokumentide automaattöötlus, dokumentide töötlemise
  fi: asiakirjojen käsittely, dokumenttien käsittely
  fr: traitement de documents, analyse de documents, numérisation de documents, extraction de documents, LAD, traitement documentaire
  ga: próiseáil doiciméad
  hr: obrada dokumenata, digitalizacija dokumenata
  hu: dokumentumfeldolgozás, dokumentumok feldolgozása, iratfeldolgozás
  it: elaborazione dei documenti, digitalizzazione documenti, acquisizione documenti, estrazione da documenti
  lt: dokumentų apdorojimas, dokumentų skaitmeninimas
  lv: dokumentu apstrāde, dokumentu digitalizācija, dokumentu apstrāžu
  mt: ipproċessar tad-dokumenti
  nl: documentverwerking, documentherkenning, documenten verwerken, documenten uitlezen
  pl: przetwarzanie dokumentów, digitalizacja dokumentów, obróbka dokumentów
  pt: processamento de documentos, digitalização de documentos, captura de documentos
  ro: procesarea documentelor, digitalizarea documentelor
  sk: spracovanie dokumentov, vyťažovanie dokumentov
  sl: obdelava dokumentov, digitalizacija dokumentov
  sv: dokumenttolkning, dokumentbearbetning, dokumenthantering med AI, läsa av dokument
  see: text recognition, workflow

knowledge base:
  bg: база знания, база от знания, управление на знания, уики
  cs: znalostní báze, báze znalostí, znalostní management, wiki
  da: vidensbase, vidensdeling, vidensstyring, wiki, ?viden, vidensdatabase
  de: Wissensdatenbank, Wissensbasis, Wissensmanagement, Wiki, Wikis, ?Wissen
  el: βάση γνώσεων, διαχείριση γνώσης, wiki
  en: knowledge base, knowledge management, wiki, knowledgebase
  es: base de conocimientos, gestión del conocimiento, wiki, knowledge management
  et: teadmusbaas, teabebaas, teadmusjuhtimine, wiki, teadmusbaasid, teadmiste baas, teabebaasi
  fi: tietämyskanta, tietopankki, tietämyksenhallinta, wiki, tietopohja, tietopankin
  fr: base de connaissances, gestion des connaissances, wiki, knowledge management
  ga: bonn eolais, bainistíocht eolais, vicí
  hr: baza znanja, upravljanje znanjem, wiki
  hu: tudásbázis, tudásmenedzsment, wiki, ?tudás, tudástár
  it: base di conoscenza, gestione della conoscenza, wiki, knowledge base, knowledge management
  lt: žinių bazė, žinių valdymas, wiki
  lv: zināšanu bāze, zināšanu pārvaldība, wiki, zināšanu datubāze
  mt: bażi tal-għarfien, ġestjoni tal-għarfien
  nl: kennisbank, kennisbeheer, kennismanagement, wiki, kennisdatabank, kennisdeling
  pl: baza wiedzy, zarządzanie wiedzą, wiki
  pt: base de conhecimento, gestão do conhecimento, wiki
  ro: bază de cunoștințe, managementul cunoștințelor, wiki
  sk: znalostná báza, databáza znalostí, manažment znalostí, wiki
  sl: baza znanja, upravljanje znanja, wiki
  sv: kunskapsbas, kunskapsbank, kunskapshantering, wiki, kunskapsdatabas, ?kunskap
  see: knowledge graph

expert system:
  bg: експертна система
  cs: expertní systém
  da: ekspertsystem
  de: Expertensystem, Regelmaschine, wissensbasiertes System
  el: έμπειρο σύστημα
  en: expert system, rule engine, knowledge-based system
  es: sistema experto, motor de reglas
  et: ekspertsüsteem
  fi: asiantuntijajärjestelmä
  fr: système expert, moteur de règles
  ga: saineolaschóras, córas saineolach, saineolaschórais
  hr: ekspertni sustav
  hu: szakértői rendszer
  it: sistema esperto, motore di regole
  lt: ekspertinė sistema
  lv: ekspertsistēma, ekspertu sistēma
  mt: sistema esperta
  nl: expertsysteem
  pl: system ekspertowy, system ekspercki
  pt: sistema pericial, sistema especialista
  ro: sistem expert
  sk: expertný systém
  sl: ekspertni sistem
  sv: expertsystem, regelmotor
  see: decision support, artificial intelligence

decision support:
  bg: подпомагане вземането на решения, вземане на решения, решения за управление
  cs: podpora rozhodování, rozhodování, ?rozhodnutí
  da: beslutningsstøtte
  de: Entscheidungsunterstützung, Entscheidungshilfe
  el: υποστήριξη αποφάσεων, λήψη αποφάσεων, σύστημα υποστήριξης αποφάσεων
  en: decision support, decision making, ?decisions
  es: apoyo a la decisión, toma de decisiones, ayuda a la decisión
  et: otsustustugi, otsustamine, otsustustoe, otsustamise
  fi: päätöksenteon tuki, päätöksenteko
  fr: aide à la décision, prise de décision, outil décisionnel, aide décisionnelle
  ga: tacaíocht cinnteoireachta, cinnteoireacht
  hr: potpora odlučivanju, podrška odlučivanju, donošenje odluka, ?odlučivanje
  hu: döntéstámogatás, döntéshozatal
  it: supporto alle decisioni, processo decisionale, DSS, decisioni
  lt: sprendimų priėmimas, sprendimų parama
  lv: lēmumu atbalsts, lēmumu pieņemšana
  mt: appoġġ għad-deċiżjonijiet, teħid ta' deċiżjonijiet
  nl: beslissingsondersteuning, besluitvorming
  pl: wspomaganie decyzji, podejmowanie decyzji, ?decyzja
  pt: apoio à decisão, tomada de decisões, tomada de decisão
  ro: sprijinirea deciziilor, luarea deciziilor, ?decizii
  sk: podpora rozhodovania, rozhodovanie, ?rozhodnutie
  sl: podpora odločanju, odločanje, ?odločitev, odločitve
  sv: beslutsstöd, beslutsfattande
  see: business intelligence, expert system

data analysis:
  bg: анализ на данни, анализ на информация, анализатор, анализ, аналитика на данни, анализирам данни
  cs: analýza dat, datová analýza, analytika, analyzovat data
  da: dataanalyse, analyse, analysere data, analyseværktøj, data analytics
  de: Datenanalyse, Datenauswertung, Analytik, Analytics, Daten auswerten, Daten analysieren, Data Analytics
  el: ανάλυση δεδομένων, αναλυτική δεδομένων, data analytics, analytics
  en: data analysis, data analytics, analytics, analyse data, analyze data
  es: análisis de datos, analítica de datos, analítica, analizar datos, data analytics, analytics
  et: andmeanalüüs, andmeanalüütika, analüütika, andmete analüüsimine, analüüs, andmeanalüüsi
  fi: data-analyysi, data-analytiikka, analytiikka, analysoida, analysointi, analyysi, data analytics
  fr: analyse de données, analytique, analyse des données, analytics, data analytics, analyse statistique descriptive
  ga: anailís sonraí, anailísíocht sonraí, anailís, anailísíocht, anailíse, anailísí, anailísíochta
  hr: analiza podataka, analitika podataka, analitika, analitičar, analizirati podatke
  hu: adatelemzés, adatanalitika, elemezni, elemzés, analitika, adatanalitikai, analitikai
  it: analisi dei dati, analisi dati, analitica, analizzare dati, data analytics, analytics
  lt: duomenų analizė, duomenų analitika, duomenų analizavimas, analitika, analizė
  lv: datu analīze, datu analītika, analītika, datu analizēšana, analīze
  mt: analiżi tad-data, analitika tad-data, analiżi, analitika
  nl: data-analyse, gegevensanalyse, analytics, gegevens analyseren, data analyseren, data analytics
  pl: analiza danych, analityka danych, analityka, analizować dane, dane analityczne
  pt: análise de dados, analítica de dados, data analytics, analytics
  ro: analiza datelor, analiză de date, analitică, data analytics
  sk: analýza údajov, analýza dát, dátová analytika, analytika, analyzovať dáta
  sl: analiza podatkov, podatkovna analitika, analitika, analizirati podatke
  sv: dataanalys, analys, analytik, analysera data, analysverktyg, data analytics
  see: data science, business intelligence, big data, visualisation

data science:
  bg: наука за данните, data science, data scientist
  cs: datová věda, data science, data scientist
  da: datavidenskab, data science, data scientist
  de: Data Science, Datenwissenschaft, Data Scientist
  el: επιστήμη δεδομένων, data science
  en: data science, data scientist
  es: ciencia de datos, científico de datos, data science, data scientist
  et: andmeteadus, data science, andmeteadlane, andmeteadlase
  fi: datatiede, data science, datatieteilijä, datatieteen
  fr: science des données, data science, data scientist
  ga: eolaíocht sonraí, eolaí sonraí, data science
  hr: znanost o podacima, podatkovna znanost, data science, data scientist, podatkovni znanstvenik
  hu: adattudomány, data science, adattudós
  it: scienza dei dati, data science, data scientist
  lt: duomenų mokslas, duomenų mokslininkas, data science
  lv: datu zinātne, data science, datu zinātnieks
  mt: xjenza tad-data, data science
  nl: datawetenschap, data science, data scientist, datawetenschapper
  pl: nauka o danych, data science, data scientist
  pt: ciência de dados, cientista de dados, data scientist, data science
  ro: știința datelor, data science, data scientist
  sk: dátová veda, veda o údajoch, data science, data scientist, dátových vied
  sl: podatkovna znanost, podatkovna veda, data science, podatkovni znanstvenik
  sv: data science, datavetenskap, data scientist
  see: data analysis, machine learning, big data

business intelligence:
  bg: бизнес анализ, бизнес разузнаване, BI, Power BI
  cs: business intelligence, obchodní analytika, BI, Power BI
  da: business intelligence, forretningsanalyse, Power BI, Tableau, BI-værktøj, ?BI
  de: Business Intelligence, Geschäftsanalyse, ?BI, Power BI, Tableau, BI-Tool
  el: επιχειρηματική ευφυΐα, επιχειρηματική ανάλυση, BI, business intelligence, Power BI
  en: business intelligence, business analytics, ?BI, Power BI, BI tool
  es: inteligencia empresarial, inteligencia de negocio, business intelligence, BI, Power BI
  et: ärianalüüs, ärianalüütika, äriteave, BI, äriaruandlus, ärianalüüsi
  fi: liiketoimintatiedon hallinta, liiketoiminta-analytiikka, business intelligence, Power BI, Tableau, BI-työkalu, ?BI
  fr: informatique décisionnelle, business intelligence, intelligence d'affaires, BI, Power BI, décisionnel
  ga: faisnéis ghnó, anailísíocht ghnó, Power BI, BI
  hr: poslovna inteligencija, poslovna analitika, Power BI
  hu: üzleti intelligencia, üzleti elemzés, Power BI, Tableau, BI-eszköz, ?BI
  it: business intelligence, analisi aziendale, BI, Power BI
  lt: verslo analitika, verslo analizė, BI, business intelligence
  lv: biznesa analītika, biznesa inteliģence, BI, business intelligence
  mt: intelliġenza tan-negozju, analitika tan-negozju, BI, Power BI
  nl: business intelligence, bedrijfsanalyse, Power BI, Tableau, BI-tool, ?BI
  pl: business intelligence, analityka biznesowa, analiza biznesowa, BI, Power BI
  pt: inteligência empresarial, business intelligence, inteligência de negócios, BI, Power BI
  ro: informații pentru afaceri, analiză de afaceri, business intelligence, BI, Power BI
  sk: business intelligence, obchodná analytika, BI, Power BI
  sl: poslovna inteligenca, poslovna analitika, poslovno obveščanje, Power BI
  sv: business intelligence, beslutsanalys, affärsanalys, BI-verktyg, Power BI, Tableau, ?BI
  see: data analysis, dashboard, reporting

big data:
  bg: големи данни, големи масиви от данни, big data
  cs: velká data, big data, data velkého objemu
  da: big data, store datamængder
  de: Big Data, Massendaten
  el: μαζικά δεδομένα, μεγάλα δεδομένα, big data, μεγάλος όγκος δεδομένων
  en: big data
  es: macrodatos, big data, datos masivos
  et: suurandmed, big data, suured andmehulgad
  fi: massadata, big data
  fr: mégadonnées, big data, données massives, gros volumes, données volumineuses
  ga: mórshonraí, sonraí móra, big data
  hr: veliki podaci, velepodaci, big data
  hu: nagy adathalmazok, big data, óriás-adathalmaz
  it: big data, megadati
  lt: didieji duomenys, didelieji duomenys, big data
  lv: lielie dati, lielapjoma dati, big data
  mt: big data, data kbira
  nl: big data, grote datasets
  pl: duże zbiory danych, big data
  pt: megadados, big data, grandes volumes de dados, dados massivos
  ro: volume mari de date, big data, megadate
  sk: veľké dáta, big data, veľké objemy údajov
  sl: velepodatki, masovni podatki, množični podatki, big data
  sv: stordata, big data, stora datamängder
  see: data analysis, data science

data mining:
  bg: извличане на данни, извличане на закономерности, data mining
  cs: dolování dat, vytěžování dat, data mining
  da: datamining, data mining
  de: Data-Mining, Datengewinnung, Wissensentdeckung
  el: εξόρυξη δεδομένων, data mining
  en: data mining, knowledge discovery
  es: minería de datos
  et: andmekaeve
  fi: tiedonlouhinta
  fr: exploration de données, fouille de données
  ga: mianadóireacht sonraí
  hr: rudarenje podataka, data mining
  hu: adatbányászat, adatbányászati
  it: data mining, estrazione di dati
  lt: duomenų gavyba
  lv: datizrace, datu ieguve
  mt: estrazzjoni tad-data
  nl: datamining
  pl: eksploracja danych, drążenie danych
  pt: mineração de dados, prospeção de dados, data mining, garimpagem de dados
  ro: extragerea datelor, minerit de date, data mining
  sk: dolovanie dát, hĺbková analýza údajov
  sl: podatkovno rudarjenje, rudarjenje podatkov, data mining
  sv: datautvinning, data mining
  see: data analysis, text mining

prediction:
  bg: прогнозен анализ, предсказване, прогноза, прогнозиране
  cs: prediktivní analýza, předpověď, prognóza, predikce
  da: prognose, forudsigelse, prædiktiv analyse, forudsige, forecast, fremskrivning
  de: Vorhersage, Prognose, Predictive Analytics, Forecast, prognostizieren
  el: πρόβλεψη, προγνωστική ανάλυση, προβλέπω
  en: prediction, forecast, forecasting, predictive analytics
  es: predicción, pronóstico, análisis predictivo, previsión, predecir, predictivo, pronosticar
  et: prognoos, ennustamine, ennustav analüütika, ennustus, prognoosid, prognoosimine, ennustamise
  fi: ennuste, ennustaminen, ennakoiva analytiikka, ennakointi, forecast, ennustamisen, ennakoinnin
  fr: prévision, prédiction, analyse prédictive, prédire, pronostic
  ga: réamhaisnéis, tuar, anailísíocht thuarthach, tuartha, réamhaisnéisí
  hr: predviđanje, prognoza, prediktivna analitika, predikcija
  hu: előrejelzés, prediktív elemzés, prognózis, előre jelezni, jóslás, forecast
  it: previsione, previsioni, analisi predittiva, predire, prevedere, predizione, predittivo
  lt: prognozė, prognozavimas, nuspėjamoji analizė, spėjimas
  lv: prognoze, prognozēšana, paredzošā analīze, prognozēt
  mt: tbassir, previżjoni, analiżi predittiva
  nl: voorspelling, prognose, voorspellende analyse, forecast, prognosemodel, vooruitzicht
  pl: prognoza, prognozowanie, analityka predykcyjna, przewidywanie, predykcja
  pt: previsão, predição, análise preditiva, previsões, prever, preditivo
  ro: previziune, prognoză, analiză predictivă, predicție
  sk: predpoveď, prognóza, prediktívna analýza, predikcia, predikcií
  sl: napoved, napovedovanje, napovedna analitika, prognoza
  sv: prognos, förutsägelse, prediktiv analys, förutse, prediktion, prognosticera, forecast
  see: time series, machine learning, simulation

time series:
  bg: времеви ред, времеви редове, динамичен ред
  cs: časová řada, časové řady
  da: tidsserie, tidsserier
  de: Zeitreihe, Zeitreihenanalyse
  el: χρονοσειρά, χρονοσειρές, χρονολογική σειρά
  en: time series, historical data, time series analysis
  es: serie temporal, series temporales, serie histórica, series cronológicas
  et: aegrida, aegread
  fi: aikasarja, aikasarjat
  fr: série temporelle, série chronologique, séries temporelles
  ga: amshraith, sraith ama
  hr: vremenski niz, vremenska serija
  hu: idősor, idősorelemzés
  it: serie temporale, serie storica
  lt: laiko eilutė, laiko eilutės
  lv: laikrinda, laika rinda, laikrindas
  mt: serje temporali, serje ta' żmien
  nl: tijdreeks, tijdreeksen
  pl: szereg czasowy, szeregi czasowe
  pt: série temporal, séries temporais, série cronológica
  ro: serie de timp, serii de timp, serie temporală
  sk: časový rad, časové rady
  sl: časovna vrsta, časovne vrste
  sv: tidsserie, tidsserier
  see: prediction, data analysis

anomaly detection:
  bg: откриване на аномалии
  cs: detekce anomálií, odhalení odchylek
  da: anomalidetektion, afvigelsesdetektion
  de: Anomalieerkennung, Ausreißererkennung, Anomalien
  el: ανίχνευση ανωμαλιών, εντοπισμός ανωμαλιών
  en: anomaly detection, outlier detection, anomalies, outliers
  es: detección de anomalías, anomalías, valores atípicos
  et: anomaaliate tuvastamine, anomaaliate tuvastamise
  fi: poikkeamien havaitseminen, poikkeavuuksien tunnistus, poikkeamat
  fr: détection d'anomalies, anomalie, valeurs aberrantes
  ga: brath aimhrialtachtaí
  hr: otkrivanje anomalija, detekcija anomalija
  hu: anomáliaészlelés, rendellenességek észlelése
  it: rilevamento delle anomalie, rilevamento anomalie, anomalie, anomaly detection, valori anomali
  lt: anomalijų aptikimas
  lv: anomāliju noteikšana, anomāliju atklāšana
  mt: sejbien ta' anomaliji
  nl: anomaliedetectie, detectie van afwijkingen, afwijkingen opsporen, uitschieters
  pl: wykrywanie anomalii, wykrywanie nieprawidłowości
  pt: deteção de anomalias, detecção de anomalias, anomalias, valores atípicos
  ro: detectarea anomaliilor, anomalii
  sk: detekcia anomálií, odhaľovanie anomálií
  sl: zaznavanje anomalij, odkrivanje anomalij
  sv: avvikelsedetektering, anomalidetektering, avvikelser
  see: intrusion detection, data analysis, machine learning

pattern recognition:
  bg: разпознаване на образи, разпознаване на модели
  cs: rozpoznávání vzorů
  da: mønstergenkendelse
  de: Mustererkennung
  el: αναγνώριση προτύπων
  en: pattern recognition, pattern matching
  es: reconocimiento de patrones
  et: mustrituvastus
  fi: hahmontunnistus, hahmontunnistuksen
  fr: reconnaissance de formes, reconnaissance de motifs
  ga: aithint patrún
  hr: raspoznavanje uzoraka, prepoznavanje uzoraka
  hu: mintafelismerés, alakfelismerés
  it: riconoscimento di pattern, riconoscimento di modelli
  lt: šablonų atpažinimas
  lv: tēlu atpazīšana, modeļu atpazīšana
  mt: rikonoxximent tal-mudelli, għarfien tax-xejriet
  nl: patroonherkenning
  pl: rozpoznawanie wzorców
  pt: reconhecimento de padrões
  ro: recunoașterea formelor, recunoașterea tiparelor
  sk: rozpoznávanie vzorov
  sl: razpoznavanje vzorcev, prepoznavanje vzorcev
  sv: mönsterigenkänning
  see: machine learning, image recognition

cluster analysis:
  bg: клъстерен анализ, клъстеризация
  cs: shluková analýza, shlukování
  da: klyngeanalyse, segmentering
  de: Clusteranalyse, Segmentierung, Clustering, Cluster-Analyse
  el: ανάλυση συστάδων, ομαδοποίηση δεδομένων, συσταδοποίηση
  en: cluster analysis, clustering, segmentation
  es: análisis de conglomerados, agrupamiento de datos, segmentación, clustering, agrupación de datos
  et: klasteranalüüs, klasterdamine, klasteranalüüsi, klasterdamise
  fi: klusterianalyysi, klusterointi, ryhmittelyanalyysi, klusteroinnin
  fr: partitionnement de données, analyse de grappes, segmentation, clustering, analyse de clusters
  ga: anailís bhraisle, braisliú, braislithe
  hr: klasterska analiza, grupiranje podataka
  hu: klaszteranalízis, klaszterezés
  it: analisi dei cluster, raggruppamento di dati, segmentazione, clustering
  lt: klasterinė analizė, klasterizavimas
  lv: klasteru analīze, klasterizācija
  mt: analiżi tal-clusters, segmentazzjoni
  nl: clusteranalyse, segmentatie
  pl: analiza skupień, grupowanie danych, segmentacja, klasteryzacja, klastrowanie
  pt: análise de agrupamentos, agrupamento de dados, segmentação, clustering, análise de clusters
  ro: analiza clusterelor, gruparea datelor, segmentare
  sk: zhluková analýza, zhlukovanie, segmentácia, segmentácií
  sl: analiza skupin, gručenje, razvrščanje v skupine
  sv: klusteranalys, klustring, segmentering
  see: data classification, data mining

graph analysis:
  bg: анализ на графи, мрежов анализ
  cs: analýza grafů, analýza sociálních sítí
  da: grafanalyse, netværksanalyse
  de: Graphanalyse, soziale Netzwerkanalyse, Netzwerkanalyse
  el: ανάλυση γράφων, ανάλυση κοινωνικών δικτύων
  en: graph analysis, graph analytics, social network analysis
  es: análisis de grafos, análisis de redes sociales
  et: graafianalüüs, võrgustikuanalüüs, graafianalüüsi, võrgustikuanalüüsi
  fi: graafianalyysi, verkostoanalyysi
  fr: analyse de graphes, analyse des réseaux sociaux
  ga: anailís ghraif, anailís líonra shóisialta
  hr: analiza grafova, analiza društvenih mreža
  hu: gráfelemzés, hálózatelemzés
  it: analisi dei grafi, analisi delle reti sociali
  lt: grafų analizė, tinklų analizė
  lv: grafu analīze, tīklu analīze
  mt: analiżi tal-graffs
  nl: grafenanalyse, netwerkanalyse
  pl: analiza grafów, analiza sieci społecznych
  pt: análise de grafos, análise de redes sociais
  ro: analiza grafurilor, analiza rețelelor sociale
  sk: analýza grafov, analýza sociálnych sietí
  sl: analiza grafov, analiza omrežij
  sv: grafanalys, nätverksanalys
  see: knowledge graph, data analysis

algorithm:
  bg: алгоритъм, алгоритми, алгоритъм за търсене
  cs: algoritmus, algoritmy
  da: algoritme, algoritmer
  de: Algorithmus, Algorithmen
  el: αλγόριθμος
  en: algorithm, algorithm register
  es: algoritmo, registro de algoritmos
  et: algoritm
  fi: algoritmi
  fr: algorithme
  ga: algartam
  hr: algoritam, algoritmi
  hu: algoritmus
  it: algoritmo
  lt: algoritmas
  lv: algoritms
  mt: algoritmu
  nl: algoritme, algoritmeregister
  pl: algorytm
  pt: algoritmo
  ro: algoritm
  sk: algoritmus, algoritmy
  sl: algoritem, algoritmi
  sv: algoritm, algoritmer
  see: artificial intelligence, automated decision

optimisation:
  bg: оптимизация, оптимизиране, оптимизирам
  cs: optimalizace, optimalizovat
  da: optimering, optimere, forbedring
  de: Optimierung, optimieren
  el: βελτιστοποίηση, βελτιστοποιώ
  en: optimisation, optimization, optimizer, operations research
  es: optimización, optimizar, investigación operativa
  et: optimeerimine, optimeerima, optimeerimise
  fi: optimointi, optimoida, optimoinnin
  fr: optimisation, recherche opérationnelle
  ga: optamú, barrfheabhsú, optamaithe, barrfheabhsaithe
  hr: optimizacija, optimizirati
  hu: optimalizálás, optimalizálni
  it: ottimizzazione, ricerca operativa
  lt: optimizavimas, optimizuoti
  lv: optimizācija, optimizēt, optimizēšana
  mt: ottimizzazzjoni
  nl: optimalisatie, optimalisering
  pl: optymalizacja, optymalizować
  pt: otimização, otimizar, investigação operacional
  ro: optimizare, optimizări, cercetări operaționale
  sk: optimalizácia, optimalizovať, optimalizácií
  sl: optimizacija, optimizirati
  sv: optimering, optimera
  see: algorithm, simulation

simulation:
  bg: симулация, моделиране и симулация, симулатор, моделиране
  cs: simulace, simulátor, simulovat, modelování
  da: simulering, simulation, simulere, simulator
  de: Simulation, Simulator, simulieren
  el: προσομοίωση, προσομοιωτής, μοντελοποίηση
  en: simulation, simulator, modelling and simulation
  es: simulación, simulador
  et: simulatsioon, simuleerimine, simulaator, modelleerimine, simuleerimise, modelleerimise
  fi: simulointi, simulaatio, simuloida, simulaattori, simuloinnin
  fr: simulation, simulateur, modélisation numérique
  ga: insamhladh, ionsamhladh, insamhlóir, samhaltú, insamhlóirí, insamhlóra, samhaltaithe
  hr: simulacija, simulator, simulirati, modeliranje
  hu: szimuláció, szimulátor, szimulálni
  it: simulazione, simulatore
  lt: modeliavimas, simuliacija, simuliatorius
  lv: simulācija, simulēšana, simulators, modelēšana
  mt: simulazzjoni, simulatur
  nl: simulatie, simulator, simuleren, simulatiemodel
  pl: symulacja, symulator, symulować
  pt: simulação, simulador, simulações
  ro: simulare, simulator, simulări
  sk: simulácia, simulátor, simulovať, modelovanie, simulácií
  sl: simulacija, simulator, simulirati, modeliranje
  sv: simulering, simulator, simulera
  see: digital twin, prediction, optimisation

automation:
  bg: автоматизация, автоматизиране, автоматичен, автоматика, автоматични
  cs: automatizace, automatizovat, automat, automatu
  da: automatisering, automatisere
  de: Automatisierung, automatisieren, Automation
  el: αυτοματοποίηση, αυτοματισμός, αυτόματος
  en: automation, automated, automate, automatic
  es: automatización, automatizar, automático
  et: automatiseerimine, automatiseeritud, automaatne, automaatika, automatiseerima, automatiseerimise, automaatse
  fi: automaatio, automatisointi, automatisoida, automaattinen, automatisoinnin, automaattisen
  fr: automatisation, automatiser, automatisé, automatiques
  ga: uathoibriú, uathoibríoch, uathoibrithe
  hr: automatizacija, automatizirati, automat, automatika
  hu: automatizálás, automatizálni, automatizált, automatizáció
  it: automazione, automatizzazione, automatico
  lt: automatizavimas, automatizacija, automatinis, automatika, automatizuoti
  lv: automatizācija, automatizēšana, automatizēts, automātika
  mt: awtomazzjoni, awtomatizzazzjoni, awtomatiku, awtomatizzat
  nl: automatisering, geautomatiseerd, robotisering
  pl: automatyzacja, automatyzować, automat, automatyka
  pt: automatização, automação, automatizar, automático
  ro: automatizare, automatizări, ?automat
  sk: automatizácia, automatizovať, automat, automatizácií
  sl: avtomatizacija, avtomatizirati, avtomat, avtomatika
  sv: automatisering, automation, automatisera
  see: workflow, robot

robot:
  bg: робот, роботика, роботизация
  cs: robot, robotika, robotizace
  da: robot, robotteknologi, robotics
  de: Roboter, Robotik, Robotics
  el: ρομπότ, ρομποτική, ρομποτικά συστήματα
  en: robot, robotics
  es: robot, robótica, robots, robotización
  et: robot, robootika, robotid, robotitehnika
  fi: robotti, robotiikka
  fr: robot, robotique, robotisation
  ga: róbat, róbataic, róbait
  hr: robot, robotika
  hu: robot, robotika, robottechnika, robotikák, robottechnikai
  it: robot, robotica, robotizzazione
  lt: robotas, robotika, robotizacija
  lv: robots, robotika, robotizācija
  mt: robot, robotika, robots
  nl: robot, robotica, robotics
  pl: robot, robotyka, robotyzacja
  pt: robô, robótica, robot, robots, robotização
  ro: robot, robotică, robotizare
  sk: robot, robotika, robotizácia, robotizácií
  sl: robot, robotika
  sv: robot, robotteknik, robotik, robotics
  see: automation, autonomous system

autonomous system:
  bg: автономна система, автономни системи
  cs: autonomní systém, autonomní systémy
  da: autonomt system, autonome systemer
  de: autonomes System, autonome Systeme
  el: αυτόνομο σύστημα, αυτόνομα συστήματα
  en: autonomous system, autonomous systems, unmanned system
  es: sistema autónomo, sistemas autónomos
  et: autonoomne süsteem
  fi: autonominen järjestelmä, autonomiset järjestelmät
  fr: système autonome, systèmes autonomes
  ga: córas uathrialach
  hr: autonomni sustav, autonomni sustavi
  hu: autonóm rendszer
  it: sistema autonomo, sistemi autonomi
  lt: autonominė sistema
  lv: autonoma sistēma
  mt: sistema awtonoma
  nl: autonoom systeem, autonome systemen
  pl: system autonomiczny, systemy autonomiczne
  pt: sistema autónomo, sistema autônomo
  ro: sistem autonom
  sk: autonómny systém, autonómne systémy
  sl: avtonomni sistem, avtonomni sistemi
  sv: autonomt system, autonoma system
  see: robot, artificial intelligence

visualisation:
  bg: визуализация, визуализация на данни
  cs: vizualizace, vizualizace dat, vizualizovat
  da: visualisering, datavisualisering, visualisere
  de: Visualisierung, Datenvisualisierung, Daten visualisieren, visualisieren
  el: οπτικοποίηση, οπτικοποίηση δεδομένων, απεικόνιση δεδομένων, απεικόνιση
  en: visualisation, data visualisation, data visualization, visualization, dataviz, data viz
  es: visualización, visualización de datos, visualizar datos, dataviz
  et: visualiseerimine, andmete visualiseerimine, visualiseering, andmevisualiseerimine, visualiseerimise, andmevisualiseerimise
  fi: visualisointi, datan visualisointi, tiedon visualisointi, visualisoida, havainnollistaminen, visualisoinnin, havainnollistamisen
  fr: visualisation, visualisation de données, datavisualisation, dataviz, data visualisation
  ga: léirshamhlú, léirshamhlú sonraí, léirshamhlaithe
  hr: vizualizacija, vizualizacija podataka, vizualizirati
  hu: vizualizáció, adatvizualizáció, adatmegjelenítés, megjelenítés, vizualizálni
  it: visualizzazione, visualizzazione dei dati, data visualization
  lt: vizualizavimas, duomenų vizualizavimas, vizualizacija
  lv: vizualizācija, datu vizualizācija
  mt: viżwalizzazzjoni, viżwalizzazzjoni tad-data
  nl: visualisatie, datavisualisatie, visualiseren, gegevens visualiseren
  pl: wizualizacja, wizualizacja danych, wizualizować
  pt: visualização, visualização de dados, visualizar dados, data visualization
  ro: vizualizare, vizualizarea datelor, vizualizări
  sk: vizualizácia, vizualizácia údajov, vizualizácií
  sl: vizualizacija, vizualizacija podatkov, vizualizirati
  sv: visualisering, datavisualisering, visualisera
  see: chart, dashboard, data analysis

dashboard:
  bg: табло за управление, информационно табло, dashboard, дашборд, табло с показатели
  cs: dashboard, řídicí panel, přehledový panel, ?panel, přehled ukazatelů
  da: dashboard, kontrolpanel, cockpit, ledelsesoverblik
  de: Dashboard, Übersichtstafel, ?Cockpit, ?Übersicht
  el: πίνακας ελέγχου, ταμπλό, dashboard, πίνακας δεικτών
  en: dashboard, control panel, scorecard, management cockpit
  es: cuadro de mando, panel de control, tablero de control, dashboard, panel de indicadores
  et: töölaud, armatuurlaud, näidikulaud, dashboard, mõõdikulaud, töölaua, armatuurlaua
  fi: mittaristo, kojelauta, koontinäyttö, dashboard, raportointinäkymä
  fr: tableau de bord, dashboard, tableau de pilotage
  ga: deais, painéal rialaithe, dashboard, painéal, painéil
  hr: nadzorna ploča, kontrolna ploča, dashboard, ploča s pokazateljima
  hu: irányítópult, műszerfal, vezérlőpult, dashboard, vezetői műszerfal, irányítópultok, vezérlőpultok
  it: cruscotto, pannello di controllo, dashboard, dashboard interattiva
  lt: suvestinė, valdymo skydelis, prietaisų skydelis, dashboard, švieslentė, švieslenčių
  lv: informācijas panelis, vadības panelis, dashboard, infopanelis
  mt: dashboard, pannell tal-kontroll
  nl: dashboard, controlepaneel, cockpit, managementdashboard
  pl: pulpit menedżerski, kokpit, dashboard, panel sterowania, pulpit nawigacyjny, tablica wskaźników, ?panel
  pt: painel de controlo, painel de controle, painel de indicadores, dashboard, painéis de indicadores, tableau de bord, painel de gestão
  ro: tablou de bord, panou de control, dashboard, tablouri de bord, panouri de control
  sk: dashboard, ovládací panel, informačný panel, ?panel
  sl: nadzorna plošča, kontrolna plošča, dashboard, plošča kazalnikov
  sv: instrumentpanel, dashboard, kontrollpanel, översiktspanel, cockpit
  see: visualisation, business intelligence, reporting

chart:
  bg: графика, диаграма, инфографика, кръгова диаграма
  cs: graf, diagram, infografika, koláčový graf
  da: diagram, infografik, graf, søjlediagram, lagkagediagram
  de: Diagramm, Infografik, Schaubild, Grafik
  el: γράφημα, διάγραμμα, γραφική παράσταση
  en: chart, diagram, infographic, ?graph, pie chart
  es: gráfico, diagrama, infografía
  et: diagramm, graafik, infograafika
  fi: kaavio, diagrammi, infografiikka, graafi, pylväskaavio, kuvaaja
  fr: graphique, diagramme, infographie, courbe, camembert
  ga: cairt, léaráid, grafaic faisnéise, graf, cairteacha, graif
  hr: grafikon, dijagram, infografika, graf
  hu: diagram, grafikon, infografika, ábra, oszlopdiagram, kördiagram, diagramok
  it: grafico, diagramma, infografica, grafici, grafico a torta
  lt: diagrama, grafikas, infografikas
  lv: diagramma, grafiks, infografika
  mt: grafika, dijagramma, graffs, ċart
  nl: grafiek, diagram, infographic, staafdiagram, taartdiagram
  pl: wykres, diagram, infografika, wykres kołowy
  pt: gráfico, diagrama, infografia
  ro: grafic, diagramă, infografic
  sk: graf, diagram, infografika, koláčový graf, diagramu
  sl: grafikon, diagram, infografika, graf, tortni diagram
  sv: diagram, infografik, graf, stapeldiagram, cirkeldiagram
  see: visualisation

reporting:
  bg: отчет, доклад, докладване, справка
  cs: reporting, zpráva, výkaz, report, zprávy a výkazy
  da: rapport, rapportering, afrapportering
  de: Bericht, Berichtswesen, Reporting, Auswertung, Report
  el: αναφορά, έκθεση, υποβολή εκθέσεων, report
  en: reporting, report, reports
  es: informe, informes, generación de informes, reporte, reporting, memoria anual de actividad
  et: aruanne, aruandlus, raport, aruanded, raportid, aruande
  fi: raportti, raportointi, raportoida, selvitys, raportoinnin, selvityksen
  fr: rapport, rapports, compte-rendu, reporting, comptes rendus
  ga: tuarascáil, tuairisciú, tuarascálacha, tuairisc, tuairiscí, tuarascála, tuairiscithe
  hr: izvješće, izvješćivanje, izvještaj, izvještavanje
  hu: jelentés, beszámoló, jelentéskészítés, riport, riportkészítés, riportok
  it: relazione, rapporto, reportistica, report, reporting, rendiconto
  lt: ataskaita, ataskaitų teikimas, raportas
  lv: pārskats, ziņojums, ziņošana, atskaite, atskaišu
  mt: rapport, rappurtar, report
  nl: rapport, rapportage, verslag, rapporteren, reporting
  pl: raport, raportowanie, sprawozdanie, sprawozdawczość
  pt: relatório, relatórios, comunicação de informações, reporting, reporte, relatório de gestão
  ro: raport, raportare, rapoarte, raportări, dare de seamă
  sk: správa, výkaz, podávanie správ, reporting, report, výkazníctvo
  sl: poročilo, poročanje
  sv: rapport, rapportering, redogörelse, rapportera, reporting, redovisa
  see: dashboard, data analysis

digital twin:
  bg: цифров близнак, дигитален двойник, цифров двойник
  cs: digitální dvojče
  da: digital tvilling, digital twin
  de: digitaler Zwilling, Digital Twin
  el: ψηφιακό δίδυμο, ψηφιακός δίδυμος, digital twin
  en: digital twin, digital twins
  es: gemelo digital, digital twin
  et: digitaalne kaksik, digikaksik, digital twin
  fi: digitaalinen kaksonen, digital twin, digikaksonen, digikaksosen
  fr: jumeau numérique, digital twin
  ga: cúpla digiteach
  hr: digitalni blizanac
  hu: digitális iker, digitális ikerpár, digital twin
  it: gemello digitale, digital twin
  lt: skaitmeninis dvynys
  lv: digitālais dvīnis, digitālie dvīņi
  mt: tewmi diġitali, digital twin
  nl: digitale tweeling, digital twin, digitale kopie
  pl: cyfrowy bliźniak
  pt: gémeo digital, gêmeo digital, gémeos digitais, digital twin
  ro: geamăn digital, gemeni digitali, digital twin
  sk: digitálne dvojča, digitálnych dvojčat
  sl: digitalni dvojček
  sv: digital tvilling, digital twin
  see: simulation, virtual reality

virtual reality:
  bg: виртуална реалност, метавселена, VR, виртуална разходка, VR очила
  cs: virtuální realita, VR, metaverzum, virtuální prohlídka, brýle VR, virtuálních prohlídek
  da: virtuel virkelighed, virtual reality, VR, VR-briller, metavers
  de: virtuelle Realität, Virtual Reality, VR, Metaverse, VR-Brille, Metaversum
  el: εικονική πραγματικότητα, μετασύμπαν, VR, γυαλιά VR, metaverse
  en: virtual reality, VR, metaverse, extended reality, VR headset, immersive
  es: realidad virtual, metaverso, realidad extendida, gafas VR, VR, gafas de realidad virtual
  et: virtuaalreaalsus, metaversum, VR, virtuaalprillid
  fi: virtuaalitodellisuus, metaversumi, VR, VR-lasit, virtual reality, virtuaalitodellisuuden
  fr: réalité virtuelle, métavers, réalité étendue, VR, casque VR, réalité immersive
  ga: réaltacht fhíorúil, meiteavars, VR
  hr: virtualna stvarnost, metaverzum, VR, virtualna šetnja, VR naočale
  hu: virtuális valóság, metaverzum, VR, VR-szemüveg, virtual reality, metaverzumok
  it: realtà virtuale, metaverso, VR, visore VR, realtà immersiva
  lt: virtualioji realybė, virtuali realybė, metavisata, VR
  lv: virtuālā realitāte, metaverss, VR
  mt: realtà virtwali, metaverse, VR
  nl: virtuele realiteit, virtual reality, VR, metaverse, VR-bril, virtuele wereld
  pl: rzeczywistość wirtualna, wirtualna rzeczywistość, metawersum, VR, gogle VR, wirtualny spacer
  pt: realidade virtual, metaverso, VR, óculos VR, óculos de realidade
  ro: realitate virtuală, metavers, VR, ochelari VR
  sk: virtuálna realita, metaverzum, VR, virtuálna prehliadka, virtuálnych prehliadok
  sl: virtualna resničnost, navidezna resničnost, metaverzum, VR, navidezni sprehod, VR očala
  sv: virtuell verklighet, virtual reality, VR, metaversum, VR-glasögon, virtuell värld, metaverse
  see: augmented reality, digital twin

augmented reality:
  bg: добавена реалност, разширена реалност, AR
  cs: rozšířená realita, ?AR
  da: augmented reality, udvidet virkelighed, AR-briller, mixed reality
  de: Augmented Reality, erweiterte Realität, Mixed Reality, AR-Brille
  el: επαυξημένη πραγματικότητα, μεικτή πραγματικότητα, AR
  en: augmented reality, mixed reality, AR glasses, XR
  es: realidad aumentada, realidad mixta, AR, RA
  et: liitreaalsus, AR, laiendatud reaalsus
  fi: lisätty todellisuus, AR-lasit, mixed reality
  fr: réalité augmentée, réalité mixte, AR, RA
  ga: réaltacht bhreisithe, réaltacht fhorlíonta
  hr: proširena stvarnost, miješana stvarnost, ?AR
  hu: kiterjesztett valóság, kevert valóság, AR-szemüveg, kibővített valóság
  it: realtà aumentata, realtà mista, AR, occhiali AR
  lt: papildytoji realybė, papildyta realybė, AR
  lv: papildinātā realitāte, paplašinātā realitāte, AR
  mt: realtà awmentata, realtà miżjuda, AR
  nl: augmented reality, toegevoegde realiteit, verrijkte realiteit, mixed reality, AR-bril
  pl: rzeczywistość rozszerzona, rzeczywistość mieszana, ?AR
  pt: realidade aumentada, realidade mista, ?AR, ?RA
  ro: realitate augmentată, realitate mixtă, realitate augumentată
  sk: rozšírená realita, zmiešaná realita, ?AR
  sl: obogatena resničnost, razširjena resničnost, ?AR
  sv: förstärkt verklighet, augmenterad verklighet, blandad verklighet, AR-glasögon, augmented reality, mixed reality
  see: virtual reality

synthetic data:
  bg: синтетични данни
  cs: syntetická data
  da: syntetiske data
  de: synthetische Daten, Testdaten
  el: συνθετικά δεδομένα
  en: synthetic data, artificial data, test data
  es: datos sintéticos, datos de prueba
  et: sünteetilised andmed, tehisandmed, testandmed
  fi: synteettinen data, testidata
  fr: données synthétiques, données de test
  ga: sonraí sintéiseacha
  hr: sintetički podaci
  hu: szintetikus adatok, tesztadatok
  it: dati sintetici, dati di prova
  lt: sintetiniai duomenys
  lv: sintētiskie dati, sintētiski dati
  mt: data sintetika
  nl: synthetische data, synthetische gegevens, testdata
  pl: dane syntetyczne, dane testowe
  pt: dados sintéticos, dados de teste
  ro: date sintetice, date artificiale
  sk: syntetické údaje, syntetické dáta
  sl: sintetični podatki, testni podatki
  sv: syntetiska data, testdata
  see: training data, anonymisation

federated learning:
  bg: федеративно обучение
  cs: federované učení
  da: fødereret læring
  de: föderiertes Lernen, Federated Learning, verteiltes Lernen
  el: ομοσπονδιακή μάθηση
  en: federated learning, distributed learning
  es: aprendizaje federado
  et: liitõpe, föderatiivne õpe, liitõppe
  fi: yhdistetty oppiminen, federoitu oppiminen
  fr: apprentissage fédéré
  ga: foghlaim chónaidhme
  hr: federativno učenje, udruženo učenje
  hu: federált tanulás, összevont tanulás
  it: apprendimento federato
  lt: federacinis mokymasis, federuotasis mokymasis
  lv: federatīvā mācīšanās
  mt: tagħlim federat
  nl: federatief leren, gefedereerd leren
  pl: uczenie federacyjne, uczenie sfederowane
  pt: aprendizagem federada, aprendizado federado
  ro: învățare federată
  sk: federatívne učenie, federované učenie
  sl: federativno učenje, zvezno učenje
  sv: federerad inlärning, federerad maskininlärning
  see: machine learning, privacy-enhancing technology

reinforcement learning:
  bg: обучение с утвърждение, обучение с подсилване
  cs: zpětnovazební učení, posilované učení
  da: forstærkningslæring, reinforcement learning
  de: bestärkendes Lernen, verstärkendes Lernen, Reinforcement Learning
  el: ενισχυτική μάθηση
  en: reinforcement learning
  es: aprendizaje por refuerzo
  et: stiimulõpe, sarrustusõpe, stiimulõppe, sarrustusõppe
  fi: vahvistusoppiminen, vahvistusoppimisen
  fr: apprentissage par renforcement
  ga: foghlaim threisithe
  hr: podržano učenje, učenje s potkrepljenjem
  hu: megerősítéses tanulás
  it: apprendimento per rinforzo
  lt: skatinamasis mokymasis, sustiprinamasis mokymasis
  lv: stimulētā mācīšanās, pastiprinātā mācīšanās
  mt: tagħlim b'rinforz
  nl: reinforcement learning, versterkend leren
  pl: uczenie ze wzmocnieniem
  pt: aprendizagem por reforço, aprendizado por reforço
  ro: învățare prin întărire, învățare prin recompensă
  sk: učenie posilňovaním, posilňované učenie
  sl: spodbujevano učenje, okrepitveno učenje
  sv: förstärkningsinlärning, förstärkt inlärning
  see: machine learning

explainable AI:
  bg: обясним изкуствен интелект, обяснимост
  cs: vysvětlitelná umělá inteligence, vysvětlitelnost
  da: forklarlig AI, forklarlighed
  de: erklärbare KI, Erklärbarkeit, nachvollziehbare KI
  el: ερμηνεύσιμη τεχνητή νοημοσύνη, επεξηγησιμότητα, ερμηνευσιμότητα
  en: explainable AI, explainability, XAI, interpretability
  es: IA explicable, explicabilidad, XAI
  et: selgitatav tehisintellekt, seletatavus
  fi: selitettävä tekoäly, selitettävyys, selitettävyyden
  fr: IA explicable, explicabilité, XAI, IA interprétable
  ga: intleacht shaorga inmhínithe, inmhínitheacht
  hr: objašnjiva umjetna inteligencija, objašnjivost
  hu: megmagyarázható mesterséges intelligencia, megmagyarázhatóság
  it: IA spiegabile, spiegabilità, XAI
  lt: paaiškinamas dirbtinis intelektas, paaiškinamumas
  lv: izskaidrojams mākslīgais intelekts, izskaidrojamība
  mt: IA spjegabbli, spjegabbiltà
  nl: uitlegbare AI, verklaarbare AI, uitlegbaarheid
  pl: wyjaśnialna sztuczna inteligencja, wyjaśnialność
  pt: IA explicável, explicabilidade
  ro: IA explicabilă, explicabilitate
  sk: vysvetliteľná umelá inteligencia, vysvetliteľnosť
  sl: razložljiva umetna inteligenca, razložljivost
  sv: förklarbar AI, förklarbarhet
  see: trustworthy AI, algorithm

trustworthy AI:
  bg: надежден изкуствен интелект, етика на изкуствения интелект
  cs: důvěryhodná umělá inteligence, etika umělé inteligence
  da: troværdig AI, ansvarlig AI, dataetik, etisk AI
  de: vertrauenswürdige KI, KI-Ethik, verantwortungsvolle KI, ethische KI, Ethik
  el: αξιόπιστη τεχνητή νοημοσύνη, ηθική της τεχνητής νοημοσύνης, ηθική AI, υπεύθυνη τεχνητή νοημοσύνη
  en: trustworthy AI, AI ethics, responsible AI, algorithmic bias
  es: IA fiable, IA responsable, ética de la IA, sesgo algorítmico, IA ética, IA de confianza, IA confiable
  et: usaldusväärne tehisintellekt, tehisintellekti eetika
  fi: luotettava tekoäly, tekoälyn etiikka, vastuullinen tekoäly, eettinen tekoäly, etiikka
  fr: IA digne de confiance, IA de confiance, éthique de l'IA, IA responsable, IA éthique, biais algorithmiques
  ga: intleacht shaorga iontaofa, eitic na hintleachta saorga
  hr: pouzdana umjetna inteligencija, etika umjetne inteligencije
  hu: megbízható mesterséges intelligencia, MI-etika, etikus MI, etika, etikai
  it: IA affidabile, etica dell'IA, IA responsabile, pregiudizi algoritmici
  lt: patikimas dirbtinis intelektas, dirbtinio intelekto etika
  lv: uzticams mākslīgais intelekts, mākslīgā intelekta ētika
  mt: IA affidabbli, etika tal-IA
  nl: betrouwbare AI, AI-ethiek, verantwoorde AI, ethische AI, ethiek
  pl: godna zaufania sztuczna inteligencja, etyka AI, odpowiedzialna AI
  pt: IA de confiança, IA responsável, ética da IA, IA ética, IA confiável
  ro: IA de încredere, IA fiabilă, etica IA
  sk: dôveryhodná umelá inteligencia, etika umelej inteligencie
  sl: zaupanja vredna umetna inteligenca, etika umetne inteligence
  sv: tillförlitlig AI, AI-etik, ansvarsfull AI, etisk AI, etik
  see: AI regulation, explainable AI, artificial intelligence

customer analysis:
  bg: анализ на клиенти, поведение на потребителите, сегментиране на клиенти
  cs: analýza zákazníků, chování zákazníků, segmentace zákazníků
  da: kundeanalyse, forbrugeradfærd
  de: Kundenanalyse, Kundenverhalten, Konsumverhalten
  el: ανάλυση πελατών, συμπεριφορά καταναλωτών, ανάλυση πελατολογίου
  en: customer analysis, customer analytics, consumer behaviour, customer insights, customer segmentation, customer loyalty
  es: análisis de clientes, comportamiento del consumidor, segmentación de clientes, fidelización, conocimiento del cliente
  et: kliendianalüüs, tarbijakäitumine, kliendianalüütika, kliendianalüüsi, tarbijakäitumise
  fi: asiakasanalyysi, asiakasanalytiikka, kuluttajakäyttäytyminen, kuluttajakäyttäytymisen
  fr: analyse de la clientèle, connaissance client, comportement des consommateurs, comportement client, segmentation client, fidélité client
  ga: anailís custaiméirí, iompar tomhaltóirí
  hr: analiza kupaca, ponašanje potrošača, segmentacija kupaca
  hu: ügyfélelemzés, vásárlói magatartás, fogyasztói magatartás
  it: analisi dei clienti, comportamento dei consumatori, profilazione clienti, customer insight, fidelizzazione
  lt: klientų analizė, vartotojų elgsena
  lv: klientu analīze, patērētāju uzvedība
  mt: analiżi tal-klijenti, imġiba tal-konsumatur
  nl: klantanalyse, consumentengedrag
  pl: analiza klientów, zachowania konsumentów, segmentacja klientów
  pt: análise de clientes, comportamento do consumidor, segmentação de clientes, fidelização de clientes
  ro: analiza clienților, comportamentul consumatorului
  sk: analýza zákazníkov, správanie spotrebiteľov, segmentácia zákazníkov
  sl: analiza strank, vedenje potrošnikov, segmentacija strank
  sv: kundanalys, konsumentbeteende
  see: data analysis, recommendation system

web analytics:
  bg: уеб анализ, статистика на посещенията, Google Analytics, посещения на сайта
  cs: webová analytika, návštěvnost webu, Google Analytics, statistiky webu
  da: webanalyse, webstatistik, webtrafik, Google Analytics, Matomo, besøgsstatistik, sidevisninger
  de: Webanalyse, Webstatistik, Besucherstatistik, Zugriffszahlen, Google Analytics, Matomo, Seitenaufrufe
  el: ανάλυση ιστού, στατιστικά επισκεψιμότητας, Google Analytics, επισκέψεις ιστοσελίδας, web analytics
  en: web analytics, website statistics, page views, web traffic, Google Analytics, Matomo, website visitors
  es: analítica web, tráfico web, visitas a la web, Google Analytics, estadísticas web, Matomo
  et: veebianalüütika, veebistatistika, Google Analytics, külastusstatistika
  fi: verkkoanalytiikka, web-analytiikka, kävijätilastot, Google Analytics, Matomo, kävijäseuranta
  fr: analyse d'audience, statistiques de fréquentation web, web analytique, Google Analytics, Matomo, statistiques de site, analytics web
  ga: anailísíocht gréasáin, staitisticí suímh, Google Analytics
  hr: web analitika, posjećenost web-stranica, Google Analytics, statistika posjeta
  hu: webanalitika, látogatottság, látogatottsági statisztika, Google Analytics, Matomo, oldalletöltések, látogatószám weboldalon
  it: analisi web, statistiche del sito, traffico web, Google Analytics, Matomo, web analytics, visite al sito
  lt: žiniatinklio analitika, svetainės lankomumas, Google Analytics, lankomumo statistika
  lv: tīmekļa analītika, vietnes apmeklējums, Google Analytics, apmeklējumu statistika
  mt: analitika tal-web, statistika tas-sit, Google Analytics
  nl: webanalyse, webstatistieken, bezoekersstatistieken, Google Analytics, Matomo, webanalytics, bezoekcijfers
  pl: analityka internetowa, statystyki odwiedzin, ruch na stronie, Google Analytics, statystyki strony, analityka stron
  pt: análise web, tráfego web, estatísticas do site, Google Analytics, Matomo, visitas ao site
  ro: analiză web, trafic web, Google Analytics, statistici site, vizite pe site
  sk: webová analytika, návštevnosť webu, Google Analytics, štatistiky webu
  sl: spletna analitika, obiskanost spletne strani, Google Analytics, statistika obiska
  sv: webbanalys, webbstatistik, besöksstatistik, Google Analytics, Matomo, sidvisningar
  see: data analysis, cookie

media monitoring:
  bg: медиен мониторинг, мониторинг на социални мрежи
  cs: monitoring médií, monitoring sociálních sítí
  da: medieovervågning, presseklip, medieanalyse
  de: Medienbeobachtung, Social-Media-Monitoring, Medienanalyse, Pressespiegel
  el: παρακολούθηση μέσων ενημέρωσης, αποδελτίωση, media monitoring
  en: media monitoring, social media monitoring, social listening, press clippings, press review
  es: seguimiento de medios, monitorización de redes sociales, resumen de prensa, reputación online, clipping
  et: meediamonitooring, meediaseire
  fi: mediaseuranta, some-seuranta, mediakatsaus, mediakatsauksen
  fr: veille médiatique, surveillance des médias, veille, revue de presse, veille média, e-réputation
  ga: monatóireacht meán
  hr: praćenje medija, praćenje društvenih mreža
  hu: médiafigyelés, sajtófigyelés, sajtószemle
  it: monitoraggio dei media, rassegna stampa, reputazione online, monitoraggio stampa
  lt: žiniasklaidos stebėsena, žiniasklaidos monitoringas
  lv: mediju monitorings
  mt: monitoraġġ tal-midja
  nl: mediamonitoring, socialemediamonitoring, knipselkrant, mediaberichten volgen
  pl: monitoring mediów, monitoring mediów społecznościowych, monitoring internetu
  pt: monitorização dos media, clipping, monitoramento de mídia, revista de imprensa, reputação online
  ro: monitorizarea presei, monitorizare media, revista presei, revistă de presă
  sk: monitoring médií, monitoring sociálnych sietí
  sl: spremljanje medijev, kliping
  sv: mediebevakning, omvärldsbevakning, pressklipp, medieanalys
  see: text mining, sentiment analysis

emotion recognition:
  bg: разпознаване на емоции
  cs: rozpoznávání emocí
  da: følelsesgenkendelse
  de: Emotionserkennung
  el: αναγνώριση συναισθημάτων
  en: emotion recognition, emotion detection
  es: reconocimiento de emociones
  et: emotsioonituvastus
  fi: tunteentunnistus, tunteiden tunnistus, tunteentunnistuksen
  fr: reconnaissance des émotions
  ga: aithint mothúchán
  hr: prepoznavanje emocija
  hu: érzelemfelismerés
  it: riconoscimento delle emozioni
  lt: emocijų atpažinimas
  lv: emociju atpazīšana
  mt: rikonoxximent tal-emozzjonijiet
  nl: emotieherkenning
  pl: rozpoznawanie emocji
  pt: reconhecimento de emoções
  ro: recunoașterea emoțiilor
  sk: rozpoznávanie emócií
  sl: prepoznavanje čustev
  sv: känsloigenkänning
  see: face recognition, sentiment analysis

gesture recognition:
  bg: разпознаване на жестове, анализ на движението
  cs: rozpoznávání gest, snímání pohybu
  da: gestusgenkendelse, bevægelsesgenkendelse
  de: Gestenerkennung, Bewegungserkennung, Motion Capture
  el: αναγνώριση χειρονομιών, καταγραφή κίνησης
  en: gesture recognition, motion capture, pose estimation
  es: reconocimiento de gestos, captura de movimiento
  et: viipetuvastus, žestituvastus, liikumistuvastus
  fi: eleentunnistus, liikkeenkaappaus, eleentunnistuksen, liikkeenkaappauksen
  fr: reconnaissance gestuelle, reconnaissance de gestes, capture de mouvement
  ga: aithint gothaí
  hr: prepoznavanje gesta, snimanje pokreta
  hu: gesztusfelismerés, mozgásfelismerés
  it: riconoscimento dei gesti, cattura del movimento
  lt: gestų atpažinimas, judesio atpažinimas
  lv: žestu atpazīšana, kustību atpazīšana
  mt: rikonoxximent tal-ġesti
  nl: gebarenherkenning, bewegingsherkenning
  pl: rozpoznawanie gestów, przechwytywanie ruchu
  pt: reconhecimento de gestos, captura de movimento
  ro: recunoașterea gesturilor, captarea mișcării
  sk: rozpoznávanie gest, snímanie pohybu
  sl: prepoznavanje kretenj, zajem gibanja
  sv: gestigenkänning, rörelseigenkänning
  see: computer vision

data processing:
  bg: обработка на данни, обработване на данни
  cs: zpracování dat, zpracování údajů
  da: databehandling
  de: Datenverarbeitung
  el: επεξεργασία δεδομένων, data processing
  en: data processing
  es: procesamiento de datos, tratamiento de datos
  et: andmetöötlus, andmete töötlemine, andmete töötlus, andmete töötlemise
  fi: datan käsittely, tietojen käsittely
  fr: traitement de données, traitement des données
  ga: próiseáil sonraí
  hr: obrada podataka
  hu: adatfeldolgozás
  it: elaborazione dei dati, elaborazione dati
  lt: duomenų apdorojimas, duomenų tvarkymas
  lv: datu apstrāde, datu apstrāžu
  mt: ipproċessar tad-data
  nl: dataverwerking, gegevensverwerking
  pl: przetwarzanie danych, obróbka danych
  pt: processamento de dados, tratamento de dados
  ro: prelucrarea datelor, procesarea datelor
  sk: spracovanie údajov, spracúvanie údajov, spracovanie dát
  sl: obdelava podatkov
  sv: databearbetning, databehandling
  see: data analysis, data cleaning

data cleaning:
  bg: почистване на данни, подготовка на данни
  cs: čištění dat, příprava dat, vyčistit data
  da: datarensning, dataforberedelse, datavask, rense data, datavaskning
  de: Datenbereinigung, Datenaufbereitung, Dublettenprüfung, Daten bereinigen, Datenpflege
  el: καθαρισμός δεδομένων, προετοιμασία δεδομένων, εκκαθάριση δεδομένων
  en: data cleaning, data cleansing, data preparation, data wrangling
  es: limpieza de datos, depuración de datos, preparación de datos, limpiar datos, data cleaning
  et: andmete puhastamine, andmete ettevalmistamine, andmete puhastamise, andmete ettevalmistamise
  fi: datan puhdistus, datan siivous, datan esikäsittely
  fr: nettoyage de données, préparation de données, redressement de données, nettoyer des données, data cleaning, fiabilisation des données
  ga: glanadh sonraí, ullmhú sonraí
  hr: čišćenje podataka, priprema podataka
  hu: adattisztítás, adat-előkészítés, adatok tisztítása
  it: pulizia dei dati, bonifica dei dati, preparazione dei dati, data cleaning, pulire i dati
  lt: duomenų valymas, duomenų parengimas
  lv: datu tīrīšana, datu sagatavošana
  mt: tindif tad-data, tħejjija tad-data
  nl: dataopschoning, datavoorbereiding, opschonen van gegevens, data opschonen, data cleaning, gegevens opschonen
  pl: czyszczenie danych, przygotowanie danych, poprawianie danych
  pt: limpeza de dados, preparação de dados, limpar dados, data cleaning
  ro: curățarea datelor, pregătirea datelor
  sk: čistenie dát, čistenie údajov, príprava dát
  sl: čiščenje podatkov, priprava podatkov
  sv: datatvätt, datarensning, dataförberedelse, tvätta data, rensa data, data cleaning
  see: data quality, data processing

data enrichment:
  bg: обогатяване на данни, свързване на записи
  cs: obohacování dat, propojování záznamů
  da: databerigelse, datakobling
  de: Datenanreicherung, Datenverknüpfung, Datenabgleich
  el: εμπλουτισμός δεδομένων, διασύνδεση εγγραφών
  en: data enrichment, record linkage, data matching
  es: enriquecimiento de datos, vinculación de registros, cruce de datos
  et: andmete rikastamine, andmete linkimine, andmete rikastamise, andmete linkimise
  fi: datan rikastaminen, aineistojen yhdistäminen
  fr: enrichissement de données, appariement de données, croisement de données, données enrichies
  ga: saibhriú sonraí, nascadh taifead
  hr: obogaćivanje podataka, povezivanje zapisa
  hu: adatgazdagítás, adatok összekapcsolása
  it: arricchimento dei dati, incrocio dei dati
  lt: duomenų papildymas, duomenų sąsaja
  lv: datu bagātināšana, datu sasaiste, datu sasaisšu
  mt: arrikkiment tad-data
  nl: dataverrijking, gegevensverrijking, datakoppeling
  pl: wzbogacanie danych, łączenie rekordów
  pt: enriquecimento de dados, cruzamento de dados
  ro: îmbogățirea datelor, corelarea datelor
  sk: obohacovanie dát, obohacovanie údajov, prepájanie záznamov
  sl: obogatitev podatkov, bogatenje podatkov, povezovanje zapisov
  sv: databerikning, datamatchning
  see: data cleaning, data processing

real-time analytics:
  bg: анализ в реално време
  cs: analýza v reálném čase
  da: realtidsanalyse
  de: Echtzeitanalyse, Echtzeitauswertung
  el: ανάλυση σε πραγματικό χρόνο
  en: real-time analytics, stream analytics, real-time analysis
  es: análisis en tiempo real, analítica en tiempo real
  et: reaalajas analüüs, reaalajaanalüütika
  fi: reaaliaikainen analytiikka, reaaliaika-analyysi
  fr: analyse en temps réel, analytique temps réel
  ga: anailísíocht fíor-ama
  hr: analiza u stvarnom vremenu
  hu: valós idejű elemzés
  it: analisi in tempo reale
  lt: realiojo laiko analizė, analizė realiuoju laiku
  lv: reāllaika analīze
  mt: analiżi f'ħin reali
  nl: realtime analyse, realtime-analyse
  pl: analiza w czasie rzeczywistym
  pt: análise em tempo real
  ro: analiză în timp real
  sk: analýza v reálnom čase
  sl: analiza v realnem času, sprotna analiza
  sv: realtidsanalys
  see: data analysis, real-time data

photo:
  bg: снимка, изображение, фотография, картинка, фото, изображения
  cs: fotografie, obrázek, snímek, fotka, foto, obrázky, snímku
  da: foto, billede, fotografi, billedarkiv
  de: Foto, Bild, Fotografie, Bilder, Fotos, Bildarchiv, Aufnahmen
  el: φωτογραφία, εικόνα, φωτογραφίες
  en: photo, image, picture, photograph, pics
  es: fotografía, foto, imagen, imágenes
  et: foto, pilt, pildid, fotograafiline, fotograafilise
  fi: valokuva, kuva, kuva-arkisto
  fr: photo, photographie, image, photos, photographies, cliché
  ga: grianghraf, íomhá, pictiúr, grianghraif, íomhánna, pictiúir, ceamara
  hr: fotografija, foto, fotke, ?slika
  hu: fénykép, kép, fotó, fényképezni
  it: foto, fotografia, immagine, fotografie, fotografiche, scatto
  lt: nuotrauka, vaizdas, fotografija, paveikslėlis
  lv: fotoattēls, attēls, fotogrāfija, bilde, foto, bilžu
  mt: ritratt, stampa, immaġni, foto
  nl: foto, afbeelding, beeld, beeldmateriaal, plaatjes, fotoarchief, fotoarchieven
  pl: zdjęcie, fotografia, obraz, obrazek, fotka, obrazka, fotek
  pt: fotografia, foto, imagem, fotografias, imagens, fotográfico
  ro: fotografie, imagine, poză, foto, fotografii
  sk: fotografia, obrázok, snímka, fotka, foto, snímok, fotografií
  sl: fotografija, slika, foto, posnetek
  sv: foto, bild, fotografi, fotografera, bildarkiv
  see: image processing, video

video:
  bg: видео, видеозапис, видеоклип, клип
  cs: video, videozáznam, klip
  da: video, film, videoklip, videooptagelse
  de: Video, Videoaufnahme, Videoclip, Videos, Filmaufnahmen
  el: βίντεο, βιντεοσκόπηση, βίντεο κλιπ, video
  en: video, video recording, footage, clip
  es: video, grabación de vídeo, grabar vídeo
  et: video, videosalvestis, videosalvestised
  fi: video, videotallenne, videokuva, filmi, videotallenteen
  fr: vidéo, enregistrement vidéo, vidéos, clip, film vidéo
  ga: físeán, físthaifeadadh, físeáin
  hr: video, videozapis, snimka, filmić, klip
  hu: videó, videofelvétel, videózni, videoklip
  it: video, filmato, videoregistrazione, videoclip, filmati
  lt: vaizdo įrašas, filmuota medžiaga, video, filmukas
  lv: video, videoieraksts
  mt: vidjo, filmat, vidjos, video, filmati
  nl: video, video-opname, filmpje, videobeelden, filmopname
  pl: wideo, nagranie wideo, film wideo, nagranie, filmik, ?klip
  pt: vídeo, gravação de vídeo, gravar vídeo, filmagem
  ro: videoclip, video, înregistrare video, videoclipuri, filmări
  sk: video, videozáznam, klip, videozáznamu
  sl: video, videoposnetek, film s telefona, posnetki, videoposnetka
  sv: video, videoinspelning, videoklipp, filmklipp
  see: video analysis, photo

audio:
  bg: звук, аудио, звукозапис, аудиозапис, запис на звук
  cs: zvuk, zvuková nahrávka, audio, nahrávka, zvukový záznam, zvukových nahrávek, nahrávek
  da: lyd, lydoptagelse, lydfil, lydklip, optagelse af lyd
  de: Audio, Tonaufnahme, Klang, Tonaufzeichnung, ?Ton
  el: ήχος, ηχογράφηση, αρχείο ήχου, ηχητικό, μαγνητοφώνηση
  en: audio, sound, sound recording, voice recording, ?recording
  es: audio, sonido, grabación de voz, grabación de audio, sonoro, grabadora
  et: heli, helisalvestis, audio, audiofail, salvestis, helisalvestised, audiofaili
  fi: ääni, äänite, äänitallenne, äänitys, äänet, äänitallenteen, äänityksen
  fr: audio, ?son, enregistrement sonore, enregistrement audio, enregistreur
  ga: fuaim, fuaimthaifeadadh, closábhar, taifeadadh fuaime
  hr: zvuk, zvučni zapis, audiozapis, snimanje zvuka, audio
  hu: hang, hangfelvétel, hanganyag, hangrögzítés
  it: audio, suono, registrazione audio
  lt: garsas, garso įrašas, audio
  lv: skaņa, skaņas ieraksts, audio, audioieraksts
  mt: awdjo, ħoss, reġistrazzjoni awdjo, recording
  nl: geluid, audio, geluidsopname, geluidsfragment
  pl: dźwięk, nagranie dźwiękowe, audio, nagrywanie dźwięku
  pt: áudio, ?som, gravação de voz, gravação de som, gravador, sonoro
  ro: audio, sunet, înregistrare audio, reportofon
  sk: zvuk, zvuková nahrávka, audio, nahrávka, zvukový záznam, zvukových nahrávok, nahrávok
  sl: zvok, zvočni posnetek, avdio, avdio posnetek, snemanje zvoka, audio
  sv: ljud, ljudinspelning, ljudfil, ljudupptagning, inspelning
  see: speech recognition, video

coding assistant:
  bg: асистент за програмиране, генериране на код, Copilot
  cs: asistent pro programování, generování kódu, Copilot
  da: kodeassistent, kodegenerering, GitHub Copilot, AI-kodning
  de: Programmierassistent, Codegenerierung, KI-Programmierhilfe, Code-Assistent, GitHub Copilot
  el: βοηθός προγραμματισμού, παραγωγή κώδικα, Copilot
  en: coding assistant, code generation, copilot, AI coding, AI for programming
  es: asistente de programación, generación de código, Copilot, IA para programar
  et: programmeerimisabiline, koodi genereerimine, Copilot, programmeerimisabilise
  fi: koodausavustaja, koodin generointi, GitHub Copilot, koodiavustaja
  fr: assistant de programmation, génération de code, copilote de code, IA pour coder
  ga: cúntóir ríomhchláraithe, giniúint cóid
  hr: asistent za programiranje, generiranje koda, Copilot
  hu: programozási asszisztens, kódgenerálás, GitHub Copilot
  it: assistente di programmazione, generazione di codice, GitHub Copilot
  lt: programavimo asistentas, kodo generavimas, Copilot
  lv: programmēšanas asistents, koda ģenerēšana, Copilot
  mt: assistent tal-ipprogrammar, ġenerazzjoni tal-kodiċi
  nl: programmeerassistent, codegeneratie, codeassistent, GitHub Copilot, AI-codehulp
  pl: asystent programowania, generowanie kodu, Copilot, AI dla programistów
  pt: assistente de programação, geração de código, Copilot, IA para programar
  ro: asistent de programare, generare de cod, Copilot
  sk: asistent programovania, generovanie kódu, Copilot
  sl: pomočnik za programiranje, generiranje kode, Copilot
  sv: kodassistent, kodgenerering, GitHub Copilot, AI-kodning
  see: generative AI, AI agent

MLOps:
  bg: MLOps, внедряване на модели
  cs: MLOps, nasazení modelu
  da: MLOps, modeldrift
  de: MLOps, Modellbetrieb, Modellbereitstellung
  el: MLOps, διαχείριση μοντέλων
  en: MLOps, model deployment, model management, model registry
  es: MLOps, despliegue de modelos
  et: MLOps, mudelite haldus
  fi: MLOps, mallien hallinta
  fr: MLOps, déploiement de modèles, gestion de modèles
  ga: MLOps, bainistíocht samhlacha
  hr: MLOps, upravljanje modelima
  hu: MLOps, modellkezelés
  it: MLOps, gestione dei modelli
  lt: MLOps, modelių valdymas
  lv: MLOps, modeļu pārvaldība
  mt: MLOps, ġestjoni tal-mudelli
  nl: MLOps, modelbeheer
  pl: MLOps, wdrażanie modeli, zarządzanie modelami
  pt: MLOps, gestão de modelos, implantação de modelos
  ro: MLOps, gestionarea modelelor
  sk: MLOps, nasadenie modelu
  sl: MLOps, upravljanje modelov
  sv: MLOps, modellhantering, modelldrift
  see: AI model, machine learning

prompt:
  bg: промпт, подкана
  cs: prompt, promptování, zadání pro AI
  da: prompt, promptdesign
  de: Prompt, Prompting, Eingabeaufforderung, Prompt Engineering
  el: προτροπή, μηχανική προτροπών, prompt, prompts
  en: ?prompt, prompt engineering, prompting
  es: instrucción para IA, ingeniería de instrucciones, prompt, prompts, prompt engineering
  et: viip, viibakujundus, prompt
  fi: kehote, kehotesuunnittelu
  fr: invite, requête d'IA, rédactique, prompt, prompt engineering
  ga: leid, innealtóireacht leideanna
  hr: upit za umjetnu inteligenciju, prompt
  hu: prompt, promptolás
  it: prompt, istruzione per l'IA, prompt engineering
  lt: užklausa dirbtiniam intelektui, raginimas
  lv: uzvedne, uzvedņu veidošana
  mt: prompt, inġinerija tal-prompts
  nl: prompt, promptontwerp, prompts schrijven, prompt engineering
  pl: prompt, inżynieria promptów, polecenie dla AI
  pt: prompt, engenharia de prompts, prompts, comando para IA
  ro: prompt, ingineria prompturilor, prompturi, prompt engineering
  sk: prompt, promptovanie
  sl: poziv, pozivno inženirstvo, prompt
  sv: prompt, promptdesign, promptteknik
  see: language model, generative AI

AI literacy:
  bg: обучение по изкуствен интелект, грамотност в областта на ИИ, курс по AI
  cs: gramotnost v oblasti AI, školení AI, kurz AI
  da: AI-færdigheder, AI-kursus
  de: KI-Kompetenz, KI-Schulung, KI-Weiterbildung, KI-Kurs
  el: γραμματισμός στην τεχνητή νοημοσύνη, εκπαίδευση στην τεχνητή νοημοσύνη
  en: AI literacy, AI course, AI skills, learn AI, AI training course
  es: alfabetización en IA, formación en IA, curso de IA, curso de inteligencia artificial, aprender IA
  et: tehisintellektipädevus, tehisintellekti koolitus
  fi: tekoälylukutaito, tekoälykoulutus, tekoälylukutaidon, tekoälykoulutuksen
  fr: maîtrise de l'IA, formation à l'IA, apprendre l'IA, acculturation à l'IA
  ga: litearthacht intleachta saorga
  hr: pismenost u području umjetne inteligencije, tečaj umjetne inteligencije, AI tečaj
  hu: MI-jártasság, MI-képzés
  it: alfabetizzazione in materia di IA, formazione sull'IA, corso intelligenza artificiale
  lt: dirbtinio intelekto raštingumas, DI mokymai
  lv: MI pratība, mākslīgā intelekta apmācība
  mt: litteriżmu fl-IA, taħriġ fl-IA
  nl: AI-geletterdheid, AI-cursus
  pl: kompetencje w zakresie AI, szkolenie AI, kurs AI
  pt: literacia em IA, formação em IA, curso de IA, aprender IA, curso de inteligência artificial
  ro: alfabetizare în domeniul IA, cursuri de IA, curs IA, curs de inteligență artificială
  sk: gramotnosť v oblasti AI, školenie AI, kurz AI
  sl: pismenost na področju umetne inteligence, usposabljanje za umetno inteligenco, tečaj umetne inteligence, AI delavnica
  sv: AI-kunnighet, AI-utbildning, AI-kurs
  see: artificial intelligence, AI regulation

AI benchmark:
  bg: сравнителен тест, оценка на модели
  cs: srovnávací test, hodnocení modelů
  da: benchmark, modelevaluering
  de: Benchmark, Modellbewertung, Vergleichstest
  el: συγκριτική αξιολόγηση, αξιολόγηση μοντέλων, benchmark
  en: AI benchmark, benchmark, model evaluation, leaderboard
  es: evaluación comparativa, evaluación de modelos, benchmark
  et: võrdlustest, mudelite hindamine, benchmark, võrdlustesti, mudelite hindamise
  fi: vertailutesti, mallien arviointi
  fr: banc d'essai, évaluation de modèles, évaluation comparative, benchmark, comparaison de modèles
  ga: tagarmharc, meastóireacht samhlacha
  hr: usporedno ispitivanje, vrednovanje modela
  hu: teljesítményteszt, modellértékelés, benchmark, teljesítménytesztek
  it: valutazione comparativa, valutazione dei modelli, benchmark, confronto modelli IA
  lt: lyginamasis vertinimas, modelių vertinimas, benchmark
  lv: salīdzinošā novērtēšana, etalontests, benchmark
  mt: valutazzjoni komparattiva, evalwazzjoni tal-mudelli
  nl: benchmark, modelevaluatie, vergelijkende test
  pl: test porównawczy, ewaluacja modeli, benchmark
  pt: avaliação comparativa, avaliação de modelos, benchmark
  ro: evaluare comparativă, evaluarea modelelor
  sk: porovnávací test, hodnotenie modelov
  sl: primerjalni test, vrednotenje modelov
  sv: prestandatest, modellutvärdering, jämförande test, benchmark
  see: AI model, performance test

data notebook:
  bg: интерактивен бележник, Jupyter
  cs: interaktivní notebook, Jupyter
  da: Jupyter, interaktiv notesbog
  de: Jupyter, Analyse-Notebook, interaktives Notizbuch, Jupyter Notebook
  el: Jupyter, διαδραστικό σημειωματάριο, notebook
  en: data notebook, Jupyter, Jupyter notebook, analysis environment
  es: cuaderno interactivo, Jupyter, ?notebook, cuaderno de datos
  et: Jupyter, interaktiivne märkmik
  fi: Jupyter, muistikirjaympäristö
  fr: carnet interactif, Jupyter, notebook Jupyter, notebook
  ga: Jupyter, leabhar nótaí idirghníomhach
  hr: Jupyter, interaktivna bilježnica
  hu: Jupyter, interaktív jegyzetfüzet
  it: Jupyter, taccuino interattivo, notebook Jupyter, notebook dati
  lt: Jupyter, interaktyvioji užrašinė
  lv: Jupyter, interaktīvā piezīmju grāmatiņa
  mt: Jupyter, notebook interattiv
  nl: Jupyter, interactief notitieboek
  pl: Jupyter, notatnik interaktywny
  pt: Jupyter, caderno interativo, notebook Jupyter, notebook de dados
  ro: Jupyter, caiet interactiv, notebook Jupyter
  sk: Jupyter, interaktívny zápisník
  sl: Jupyter, interaktivni zvezek
  sv: Jupyter, interaktiv anteckningsbok
  see: data science, data analysis

translation memory:
  bg: преводна памет, CAT инструмент
  cs: překladová paměť, CAT nástroj
  da: oversættelseshukommelse
  de: Übersetzungsspeicher, Translation Memory
  el: μεταφραστική μνήμη
  en: translation memory, translation memories, TMX
  es: memoria de traducción, memorias de traducción
  et: tõlkemälu
  fi: käännösmuisti
  fr: mémoire de traduction, mémoires de traduction
  ga: cuimhne aistriúcháin
  hr: prijevodna memorija, CAT alat
  hu: fordítómemória, fordítási memória, fordítómemóriák
  it: memoria di traduzione, memorie di traduzione
  lt: vertimo atmintis, vertimų atmintis, vertimo atminčių
  lv: tulkošanas atmiņa
  mt: memorja tat-traduzzjoni
  nl: vertaalgeheugen
  pl: pamięć tłumaczeniowa, TM, CAT
  pt: memória de tradução, memórias de tradução
  ro: memorie de traducere
  sk: prekladová pamäť, CAT nástroj
  sl: pomnilnik prevodov, prevajalski spomin, CAT orodje
  sv: översättningsminne
  see: translation, text corpus

sign language:
  bg: жестов език, жестомимичен език, преводач на жестомимичен
  cs: znakový jazyk, znaková řeč, znakovka, tlumočník znakového jazyka
  da: tegnsprog
  de: Gebärdensprache, Gebärdendolmetscher, DGS
  el: νοηματική γλώσσα
  en: sign language, sign language interpreter, sign interpreter, BSL
  es: lengua de signos, lenguaje de signos, LSE, intérprete de signos, lengua de señas
  et: viipekeel, viipekeeled
  fi: viittomakieli
  fr: langue des signes, LSF, interprète LSF, langage des signes
  ga: teanga chomharthaíochta
  hr: znakovni jezik, tumač znakovnog jezika
  hu: jelnyelv, jeltolmács, jelbeszéd
  it: lingua dei segni, LIS, interprete LIS, linguaggio dei segni
  lt: gestų kalba
  lv: zīmju valoda
  mt: lingwa tas-sinjali
  nl: gebarentaal
  pl: język migowy, PJM, tłumacz migowy, migać
  pt: língua gestual, língua de sinais, LGP, Libras, intérprete de língua gestual
  ro: limbajul semnelor, limbaj mimico-gestual, interpret mimico-gestual
  sk: posunkový jazyk, posunková reč, tlmočník posunkového jazyka
  sl: znakovni jezik, tolmač znakovnega jezika, gluhi jezik
  sv: teckenspråk
  see: translation, accessibility

plain language:
  bg: лесен език, опростен език, лесен за четене текст
  cs: srozumitelný jazyk, snadné čtení, srozumitelně, jednoduchá čeština
  da: letlæst, klart sprog
  de: Leichte Sprache, einfache Sprache
  el: απλή γλώσσα, κείμενο εύκολο στην ανάγνωση, εύκολη ανάγνωση
  en: plain language, easy read, easy language, readability, plain English, simple language
  es: lectura fácil, lenguaje claro, lenguaje sencillo, lenguaje llano
  et: lihtne keel, selge keel
  fi: selkokieli, selkeä kieli
  fr: langage clair, facile à lire, FALC, langage simple, simplification administrative
  ga: gnáthchaint, teanga shoiléir, téacs soléite
  hr: jednostavan jezik, lako čitljiv tekst, razumljiv jezik
  hu: közérthető nyelv, könnyen érthető kommunikáció
  it: linguaggio semplice, lettura facile, linguaggio chiaro, easy to read
  lt: lengvai suprantama kalba, paprasta kalba, lengvai skaitomas tekstas
  lv: vieglā valoda, vienkārša valoda
  mt: lingwaġġ ċar, lingwaġġ sempliċi
  nl: duidelijke taal, eenvoudige taal, klare taal, B1-taalniveau, begrijpelijke taal
  pl: prosty język, tekst łatwy do czytania, tekst łatwy, ETR, prosta polszczyzna
  pt: linguagem clara, linguagem simples, leitura fácil, linguagem fácil
  ro: limbaj clar, limbaj ușor de înțeles, limbaj simplu
  sk: zrozumiteľný jazyk, ľahko čitateľný text, jednoduchá slovenčina
  sl: lahko branje, preprost jezik, enostavno besedilo, razumljiv jezik
  sv: lättläst, klarspråk, lätt svenska
  see: accessibility, spell checking

keyword extraction:
  bg: извличане на ключови думи, автоматично индексиране
  cs: extrakce klíčových slov, automatické indexování
  da: nøgleordsudtræk, emneordsindeksering
  de: Schlagwortextraktion, Verschlagwortung, automatische Indexierung
  el: εξαγωγή λέξεων-κλειδιών, ευρετηρίαση, λέξεις-κλειδιά
  en: keyword extraction, subject indexing, automatic tagging, topic modelling
  es: extracción de palabras clave, indización automática, palabras clave
  et: märksõnastamine, märksõnade leidmine, märksõnastamise, märksõnade leidmise
  fi: avainsanojen poiminta, asiasanoitus, automaattinen sisällönkuvailu, asiasanoituksen
  fr: extraction de mots-clés, indexation automatique, mot-clé
  ga: asbhaint eochairfhocal, innéacsú uathoibríoch
  hr: izdvajanje ključnih riječi, automatsko indeksiranje
  hu: kulcsszókinyerés, tárgyszavazás
  it: estrazione di parole chiave, indicizzazione automatica, parole chiave
  lt: raktažodžių išskyrimas, automatinis indeksavimas
  lv: atslēgvārdu izgūšana, automātiskā indeksēšana
  mt: estrazzjoni ta' kliem ewlieni, indiċizzazzjoni awtomatika
  nl: trefwoordextractie, automatische indexering
  pl: ekstrakcja słów kluczowych, automatyczne indeksowanie
  pt: extração de palavras-chave, indexação automática, palavra-chave
  ro: extragerea cuvintelor-cheie, indexare automată, cuvinte-cheie, cuvânt cheie
  sk: extrakcia kľúčových slov, automatické indexovanie
  sl: luščenje ključnih besed, samodejno indeksiranje
  sv: nyckelordsextraktion, ämnesordsindexering
  see: text mining, data classification

question answering:
  bg: отговаряне на въпроси, въпроси и отговори, FAQ, често задавани въпроси, ?въпроси
  cs: odpovídání na otázky, otázky a odpovědi, FAQ, časté dotazy, časté otázky, ?otázky, častých otázek
  da: spørgsmål og svar, spørgsmålsbesvarelse, FAQ, ofte stillede spørgsmål
  de: Fragebeantwortung, Fragen und Antworten, FAQ, häufige Fragen
  el: απάντηση ερωτήσεων, συχνές ερωτήσεις, FAQ, ερωτήσεις και απαντήσεις
  en: question answering, FAQ, questions and answers, Q&A, frequently asked questions, common questions
  es: preguntas frecuentes, preguntas y respuestas, FAQ, dudas frecuentes
  et: küsimustele vastamine, korduvad küsimused, KKK, sagedased küsimused
  fi: kysymyksiin vastaaminen, usein kysytyt kysymykset, UKK, FAQ, kysymykset ja vastaukset
  fr: questions-réponses, foire aux questions, FAQ, questions fréquentes, réponses aux questions
  ga: ceisteanna coitianta, ceisteanna agus freagraí, ceist agus freagra
  hr: odgovaranje na pitanja, česta pitanja, FAQ, ?pitanja, pitanja i odgovori
  hu: kérdésmegválaszolás, gyakori kérdések, GYIK, FAQ, kérdések és válaszok
  it: domande frequenti, domande e risposte, FAQ, domande comuni
  lt: atsakymai į klausimus, dažniausiai užduodami klausimai, DUK, klausimai ir atsakymai, D.U.K.
  lv: atbildes uz jautājumiem, biežāk uzdotie jautājumi, BUJ, jautājumi un atbildes
  mt: mistoqsijiet frekwenti, mistoqsijiet u tweġibiet, FAQ
  nl: veelgestelde vragen, vraag en antwoord, FAQ, FAQ's
  pl: odpowiadanie na pytania, często zadawane pytania, pytania i odpowiedzi, FAQ, ?pytania
  pt: perguntas frequentes, perguntas e respostas, FAQ, dúvidas frequentes
  ro: întrebări frecvente, întrebări și răspunsuri, FAQ, întrebări uzuale
  sk: odpovedanie na otázky, často kladené otázky, otázky a odpovede, FAQ, časté otázky, ?otázky, častých otázok
  sl: pogosta vprašanja, odgovarjanje na vprašanja, FAQ, ?vprašanja, vprašanja in odgovori
  sv: frågor och svar, vanliga frågor, automatiska svar, FAQ, frågor svar
  see: chatbot, knowledge base

hackathon:
  bg: хакатон, състезание с данни
  cs: hackathon, datová soutěž, programátorská soutěž
  da: hackathon, datakonkurrence, innovationskonkurrence
  de: Hackathon, Datenwettbewerb, Innovationswettbewerb
  el: χακαθόν, μαραθώνιος καινοτομίας, hackathon
  en: hackathon, data challenge, data competition, coding competition, innovation contest
  es: hackatón, concurso de datos, reto de datos, hackathon, concurso de innovación
  et: häkaton, andmevõistlus, andmevõistlused
  fi: hackathon, datahaaste
  fr: hackathon, défi de données, concours de données, concours d'innovation, datathon
  ga: hacathón, dúshlán sonraí
  hr: hackathon, hakaton
  hu: hackathon, adatverseny
  it: hackathon, sfida sui dati, maratona di programmazione, contest di innovazione
  lt: hakatonas, duomenų konkursas
  lv: hakatons, datu konkurss
  mt: hackathon
  nl: hackathon, datawedstrijd
  pl: hackathon, hakaton, konkurs danych, maraton programistyczny
  pt: hackathon, maratona de programação, desafio de dados, hackathons, concurso de inovação
  ro: hackathon, concurs de date, hackatoane, concurs de inovare
  sk: hackathon, dátová súťaž, programátorská súťaž
  sl: hekaton, podatkovni izziv, hackathon, tekmovanje programerjev
  sv: hackathon, datatävling, innovationstävling
  see: data science, open data

AI research:
  bg: изследвания в областта на изкуствения интелект, лаборатория за изкуствен интелект
  cs: výzkum umělé inteligence, laboratoř umělé inteligence
  da: AI-forskning, AI-laboratorium, AI-laboratorier
  de: KI-Forschung, KI-Labor, KI-Fabrik
  el: έρευνα τεχνητής νοημοσύνης, εργαστήριο τεχνητής νοημοσύνης
  en: AI research, AI lab, AI factory
  es: investigación en IA, laboratorio de IA, fábrica de IA
  et: tehisintellekti uuringud, tehisintellekti labor
  fi: tekoälytutkimus, tekoälylaboratorio, tekoälytehdas, tekoälytutkimuksen, tekoälytehtaan
  fr: recherche en IA, laboratoire d'IA, usine d'IA, labo IA
  ga: taighde intleachta saorga
  hr: istraživanje umjetne inteligencije, tvornica umjetne inteligencije
  hu: MI-kutatás, MI-laboratórium, MI-gyár
  it: ricerca sull'IA, laboratorio di IA, fabbrica di IA
  lt: dirbtinio intelekto tyrimai, dirbtinio intelekto gamykla
  lv: mākslīgā intelekta pētniecība, MI rūpnīca
  mt: riċerka fl-IA, fabbrika tal-IA
  nl: AI-onderzoek, AI-lab, AI-fabriek
  pl: badania nad AI, laboratorium AI, fabryka AI
  pt: investigação em IA, laboratório de IA, fábrica de IA, pesquisa em IA, centro de IA
  ro: cercetare în IA, fabrică de IA
  sk: výskum umelej inteligencie, AI laboratórium
  sl: raziskave umetne inteligence, tovarna umetne inteligence
  sv: AI-forskning, AI-labb, AI-fabrik
  see: artificial intelligence

text generation:
  bg: генериране на текст, асистент за писане, писане на текстове, копирайтинг, генератор на текст
  cs: generování textu, asistent psaní, psaní textů, generátor textu, copywriting
  da: tekstgenerering, skriveassistent, skrive tekster, AI-tekster
  de: Textgenerierung, Schreibassistent, KI-Texte, Texte schreiben, Textgenerator, Texte erstellen
  el: παραγωγή κειμένου, βοηθός συγγραφής, συγγραφή κειμένων, δημιουργία κειμένου
  en: text generation, writing assistant, content generation, copywriting, AI writing
  es: generación de texto, asistente de escritura, escribir textos, generador de textos, redacción automática
  et: tekstiloome, teksti genereerimine, teksti kirjutamine
  fi: tekstin tuottaminen, kirjoitusavustaja, tekstigeneraattori
  fr: génération de texte, assistant de rédaction, rédaction automatique, rédiger un texte, rédaction web
  ga: giniúint téacs, cúntóir scríbhneoireachta
  hr: generiranje teksta, pomoćnik za pisanje, pisanje tekstova, copywriting, generator teksta
  hu: szöveggenerálás, írássegéd, szövegírás, szövegíró, írássegédek
  it: generazione di testo, assistente di scrittura, scrivere testi, copywriting
  lt: teksto generavimas, rašymo asistentas
  lv: teksta ģenerēšana, rakstīšanas palīgs
  mt: ġenerazzjoni tat-test
  nl: tekstgeneratie, schrijfhulp, teksten schrijven, AI-teksten
  pl: generowanie tekstu, asystent pisania, pisanie tekstów, generator tekstu, copywriting
  pt: geração de texto, assistente de escrita, gerador de texto, escrever textos, redação automática
  ro: generare de text, asistent de scriere, scriere automată
  sk: generovanie textu, asistent písania, písanie textov, generátor textu, copywriting
  sl: ustvarjanje besedil, generiranje besedila, pisanje besedil, copywriting, generator besedila
  sv: textgenerering, skrivassistent, skriva texter, AI-texter
  see: generative AI, language model

plagiarism detection:
  bg: проверка за плагиатство, плагиатство, плагиат
  cs: odhalování plagiátů, kontrola plagiátů, plagiát, plagiátorství, plagiátu
  da: plagiatkontrol, plagiat
  de: Plagiatsprüfung, Plagiatserkennung, Plagiatscheck
  el: έλεγχος λογοκλοπής, λογοκλοπή
  en: plagiarism detection, plagiarism checker, plagiarism, plagiarism check, copy check
  es: detección de plagio, plagio, antiplagio, detector de plagio
  et: plagiaadituvastus, plagiaat, plagiaadi
  fi: plagiaatintunnistus, plagiointi, plagiaatintunnistuksen, plagioinnin
  fr: détection de plagiat, logiciel anti-plagiat, anti-plagiat, détecteur de plagiat, antiplagiat
  ga: brath bradaíola, bradaíl liteartha
  hr: otkrivanje plagijata, plagijat, provjera izvornosti
  hu: plágiumkeresés, plágium, plágiumok
  it: rilevamento del plagio, plagio, antiplagio, controllo plagio
  lt: plagiato patikra, plagiatas
  lv: plaģiāta pārbaude, plaģiāts
  mt: sejbien tal-plaġjariżmu, plaġjariżmu
  nl: plagiaatcontrole, plagiaatdetectie, plagiaat, plagiaatscanner
  pl: wykrywanie plagiatów, program antyplagiatowy, plagiat, antyplagiat
  pt: deteção de plágio, plágio, detetor de plágio, antiplágio, detecção de plágio
  ro: detectarea plagiatului, plagiat, antiplagiat, verificare plagiat, verificare antiplagiat
  sk: odhaľovanie plagiátov, kontrola originality, plagiát, plagiátorstvo
  sl: odkrivanje plagiatov, plagiat, plagiatorstvo, preverjanje podobnosti
  sv: plagiatkontroll, plagiering, plagiat
  see: copyright, text mining

demand forecast:
  bg: прогноза за търсенето
  cs: předpověď poptávky, prognóza poptávky
  da: efterspørgselsprognose
  de: Nachfrageprognose, Absatzprognose, Bedarfsprognose
  el: πρόβλεψη ζήτησης
  en: demand forecast, demand forecasting, sales forecast
  es: previsión de la demanda, previsión de ventas, prever la demanda, pronóstico de ventas
  et: nõudluse prognoos, müügiprognoos
  fi: kysyntäennuste, myyntiennuste
  fr: prévision de la demande, prévision des ventes
  ga: réamhaisnéis éilimh
  hr: predviđanje potražnje, prognoza prodaje
  hu: kereslet-előrejelzés, értékesítési előrejelzés
  it: previsione della domanda, previsione delle vendite
  lt: paklausos prognozė, pardavimų prognozė
  lv: pieprasījuma prognoze
  mt: previżjoni tad-domanda
  nl: vraagvoorspelling, verkoopprognose
  pl: prognoza popytu, prognoza sprzedaży
  pt: previsão da procura, previsão de vendas, previsão da demanda
  ro: previziunea cererii, prognoza vânzărilor
  sk: prognóza dopytu, predpoveď dopytu
  sl: napoved povpraševanja, napoved prodaje
  sv: efterfrågeprognos, försäljningsprognos
  see: prediction, sales

interpreting:
  bg: устен превод, симултанен превод, преводач на конференция, симултанен преводач
  cs: tlumočení, tlumočník, tlumočit, simultánní tlumočení, tlumočníci
  da: tolkning, tolk, tolkebistand, tolkebureau
  de: Dolmetschen, Dolmetscher, Simultanübersetzung, Dolmetscherin, Dolmetschdienst
  el: διερμηνεία, διερμηνέας, διερμηνείς, ταυτόχρονη διερμηνεία
  en: interpreting, interpreter, simultaneous translation, interpreters, conference interpreter
  es: interpretación simultánea, intérprete, interpretación de conferencias
  et: suuline tõlge, tõlk, sünkroontõlge, tõlketeenus üritusele
  fi: tulkkaus, tulkki, tulkkauspalvelu, tulkkauksen
  fr: interprétation simultanée, interprète, interprétariat, interprète de conférence
  ga: ateangaireacht, ateangaire, ateangairí, aistriúchán comhuaineach
  hr: usmeno prevođenje, tumač, simultano prevođenje, tumačenje, sudski tumač usmeno, prevoditelj na konferenciji
  hu: tolmácsolás, tolmács, tolmácsolni, tolmácsszolgálat, tolmácsszolgálatok
  it: interpretariato, interprete, interpreti, traduzione simultanea, interpretazione simultanea
  lt: vertimas žodžiu, sinchroninis vertimas, vertėjas žodžiu, sinchroninis vertėjas
  lv: mutiskā tulkošana, tulks, sinhronā tulkošana
  mt: interpretazzjoni simultanja, interpretu, interpretazzjoni
  nl: tolken, tolk, tolkdienst, tolkendienst
  pl: tłumaczenie ustne, tłumaczenie symultaniczne, tłumacz ustny, tłumacz konferencyjny, tłumacz symultaniczny
  pt: interpretação simultânea, intérprete, interpretação de conferências
  ro: interpretariat, interpret, traducere simultană, translator, interpretare simultană
  sk: tlmočenie, tlmočník, tlmočiť, simultánne tlmočenie, tlmočníci
  sl: tolmačenje, tolmač, tolmačiti, simultano tolmačenje
  sv: tolkning, tolk, simultantolkning, tolkförmedling, tolktjänst
  see: translation, sign language
