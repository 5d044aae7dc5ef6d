# AI: artificial intelligence, machine learning, language, images, analytics, robots, visualisation.

artificial intelligence:
  bg: изкуствен интелект, ИИ, AI
  cs: umělá inteligence, AI, UI, artificial intelligence
  da: kunstig intelligens, AI, KI
  de: Künstliche Intelligenz, KI, AI, A.I.
  el: τεχνητή νοημοσύνη, ΤΝ, AI
  en: artificial intelligence, AI
  es: inteligencia artificial, IA, AI
  et: tehisintellekt, tehisaru, TI, AI, tehisintellekti
  fi: tekoäly, AI, keinoäly
  fr: intelligence artificielle, IA, AI
  ga: intleacht shaorga, AI, IS, hintleacht shaorga
  hr: umjetna inteligencija, AI, ?UI, artificial intelligence
  hu: mesterséges intelligencia, AI, ?MI, mesterséges intelligenciák, A.I.
  it: intelligenza artificiale, IA, AI
  lt: dirbtinis intelektas, DI, AI
  lv: mākslīgais intelekts, MI, AI, mākslīgā intelekta
  mt: intelliġenza artifiċjali, IA, AI, artificial intelligence
  nl: kunstmatige intelligentie, artificiële intelligentie, AI, KI, artificial intelligence
  pl: sztuczna inteligencja, AI, ?SI, artificial intelligence
  pt: inteligência artificial, IA, AI
  ro: inteligență artificială, IA
  sk: umelá inteligencia, AI, UI, artificial intelligence
  sl: umetna inteligenca, AI, ?UI, artificial intelligence
  sv: artificiell intelligens, AI, AI-system, AI-teknik
  see: machine learning, generative AI, language model, AI service, AI tool
  see nl: slimme software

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
  broader: artificial intelligence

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
  broader: machine learning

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
  broader: machine learning

language model:
  bg: езиков модел, голям езиков модел, LLM
  cs: jazykový model, velký jazykový model, LLM
  da: sprogmodel, stor sprogmodel, LLM
  de: Sprachmodell, großes Sprachmodell, LLM, LLMs, Large Language Model
  el: γλωσσικό μοντέλο, μεγάλο γλωσσικό μοντέλο, LLM
  en: language model, large language model, LLM
  es: modelo de lenguaje, modelo lingüístico, LLM, gran modelo lingüístico
  et: keelemudel, suur keelemudel, LLM, keelemudeli
  fi: kielimalli, suuri kielimalli, LLM
  fr: modèle de langage, modèle de langue, grand modèle de langage, LLM
  ga: samhail teanga, mórshamhail teanga, LLM, samhlacha teanga
  hr: jezični model, veliki jezični model, LLM
  hu: nyelvi modell, nagy nyelvi modell, LLM, nyelvmodell
  it: modello linguistico, modello linguistico di grandi dimensioni, LLM, large language model
  lt: kalbos modelis, didysis kalbos modelis, LLM
  lv: valodas modelis, lielais valodas modelis, LLM
  mt: mudell lingwistiku, mudell tal-lingwa, LLM, mudelli lingwistiċi
  nl: taalmodel, groot taalmodel, LLM, large language model, taalmodellen
  pl: model językowy, duży model językowy, LLM
  pt: modelo de linguagem, modelo linguístico, LLM, grande modelo linguístico
  ro: model lingvistic, model de limbaj, LLM, modele lingvistice
  sk: jazykový model, veľký jazykový model, LLM
  sl: jezikovni model, velik jezikovni model, LLM
  sv: språkmodell, stor språkmodell, LLM
  see: generative AI, natural language processing, chatbot, AI model, GPT, ChatGPT, Mistral AI, text corpus
  broader: generative AI
  see fr: Mistral

ChatGPT:
  bg: ChatGPT
  cs: ChatGPT
  da: ChatGPT
  de: ChatGPT
  el: ChatGPT
  en: ChatGPT
  es: ChatGPT
  et: ChatGPT
  fi: ChatGPT
  fr: ChatGPT
  ga: ChatGPT
  hr: ChatGPT
  hu: ChatGPT
  it: ChatGPT
  lt: ChatGPT
  lv: ChatGPT
  mt: ChatGPT
  nl: ChatGPT
  pl: ChatGPT
  pt: ChatGPT
  ro: ChatGPT
  sk: ChatGPT
  sl: ChatGPT
  sv: ChatGPT
  see: language model, chatbot, generative AI, GPT, foundation model
  broader: chatbot

GPT:
  bg: GPT
  cs: GPT
  da: GPT
  de: GPT
  el: GPT
  en: GPT
  es: GPT
  et: GPT
  fi: GPT
  fr: GPT
  ga: GPT
  hr: GPT
  hu: GPT
  it: GPT
  lt: GPT
  lv: GPT
  mt: GPT
  nl: GPT
  pl: GPT
  pt: GPT
  ro: GPT
  sk: GPT
  sl: GPT
  sv: GPT
  see: language model, ChatGPT, generative AI
  broader: language model

Mistral AI:
  bg: Mistral AI
  cs: Mistral AI
  da: Mistral AI
  de: Mistral AI
  el: Mistral AI
  en: Mistral AI
  es: Mistral AI
  et: Mistral AI
  fi: Mistral AI
  fr: Mistral AI
  ga: Mistral AI
  hr: Mistral AI
  hu: Mistral AI
  it: Mistral AI
  lt: Mistral AI
  lv: Mistral AI
  mt: Mistral AI
  nl: Mistral AI
  pl: Mistral AI
  pt: Mistral AI
  ro: Mistral AI
  sk: Mistral AI
  sl: Mistral AI
  sv: Mistral AI
  see: language model
  broader: language model

generative AI:
  bg: генеративен изкуствен интелект, генеративен ИИ, GenAI, генеративен AI
  cs: generativní umělá inteligence, generativní AI, GenAI, generativní modely
  da: generativ kunstig intelligens, generativ AI, genAI
  de: generative KI, generative Künstliche Intelligenz, GenAI
  el: παραγωγική τεχνητή νοημοσύνη, γενετική τεχνητή νοημοσύνη, γεννητική τεχνητή νοημοσύνη, generative AI
  en: generative AI, generative artificial intelligence, GenAI, gen AI, AI generator
  es: inteligencia artificial generativa, IA generativa, GenAI, IAG
  et: generatiivne tehisintellekt, genereeriv tehisintellekt, genereeriv AI, generatiivne AI
  fi: generatiivinen tekoäly, genAI
  fr: intelligence artificielle générative, IA générative, GenAI, IA gen, IAG
  ga: intleacht shaorga ghiniúnach, AI giniúnach
  hr: generativna umjetna inteligencija, generativna UI, GenAI, generativni AI
  hu: generatív mesterséges intelligencia, generatív MI, generatív AI
  it: intelligenza artificiale generativa, IA generativa, GenAI
  lt: generatyvinis dirbtinis intelektas, generatyvinis DI
  lv: ģeneratīvais mākslīgais intelekts, ģeneratīvais MI
  mt: intelliġenza artifiċjali ġenerattiva, IA ġenerattiva, generative AI
  nl: generatieve AI, generatieve kunstmatige intelligentie, genAI, generatieve modellen
  pl: generatywna sztuczna inteligencja, generatywna AI, GenAI
  pt: inteligência artificial generativa, IA generativa, GenAI
  ro: inteligență artificială generativă, IA generativă, GenAI, inteligență generativă
  sk: generatívna umelá inteligencia, generatívna AI, GenAI
  sl: generativna umetna inteligenca, generativna UI, GenAI, generativni AI
  sv: generativ AI, generativ artificiell intelligens, genAI, AI-generering
  see: artificial intelligence, language model, image generation, ChatGPT, GPT
  broader: artificial intelligence

chatbot:
  bg: чатбот, чат бот, ?бот
  cs: chatbot, ?bot
  da: chatbot, chatrobot, ?bot
  de: Chatbot, Dialogsystem, ?Bot
  el: chatbot, διαλογικό ρομπότ, τσατμπότ, ?bot
  en: chatbot, conversational AI, chat bot, AI chat, ?bot
  es: chatbot, bot conversacional, chat bot, asistente conversacional
  et: juturobot, vestlusrobot, chatbot, ?bot, vestlusbot, juturobotid, vestlusroboti
  fi: chatbotti, keskustelurobotti, ?botti, chatbot, keskustelubotti
  fr: chatbot, agent conversationnel, dialogueur, robot conversationnel, chat bot, bot conversationnel
  ga: comhráróbat, róbat comhrá, chatbot, bota comhrá, comhráróbait, ?bot
  hr: chatbot, razgovorni robot, ?bot
  hu: csevegőrobot, chatbot, ?bot, csetbot
  it: chatbot, agente conversazionale, chat bot, assistente chat
  lt: pokalbių robotas, čatbotas, chatbot, ?botas
  lv: tērzēšanas robots, tērzbots, čatbots, chatbot, ?bots, virtuālais konsultants
  mt: chatbot, bot tat-taħdit, chatbots, ?bot
  nl: chatbot, digitale gesprekspartner
  pl: chatbot, czatbot, ?bot, wirtualny konsultant
  pt: chatbot, agente de conversação, chat bot, robô de conversação, chatbots
  ro: chatbot, robot conversațional, chat bot
  sk: chatbot, ?bot
  sl: klepetalni robot, pogovorni robot, chatbot, klepetalni boti, ?bot
  sv: chattbot, chattrobot, chatbot
  see: virtual assistant, language model, ChatGPT, question answering
  broader: virtual assistant

virtual assistant:
  bg: виртуален асистент, дигитален асистент, AI асистент
  cs: virtuální asistent, digitální asistent, AI asistent
  da: virtuel assistent, digital assistent
  de: virtueller Assistent, KI-Assistent, digitaler Assistent
  el: εικονικός βοηθός, ψηφιακός βοηθός
  en: virtual assistant, AI assistant, digital assistant, AI helper
  es: asistente virtual, asistente de IA, copiloto de IA, asistente digital
  et: virtuaalassistent, digiassistent, virtuaalassistendi, digiassistendi
  fi: virtuaaliavustaja, digitaalinen avustaja
  fr: assistant virtuel, assistant IA, assistant intelligent
  ga: cúntóir fíorúil, cúntóir digiteach
  hr: virtualni asistent, digitalni asistent, AI asistent
  hu: virtuális asszisztens, digitális asszisztens
  it: assistente virtuale, assistente digitale
  lt: virtualusis asistentas, virtualus asistentas
  lv: virtuālais asistents
  mt: assistent virtwali, assistent diġitali
  nl: virtuele assistent, digitale assistent
  pl: asystent wirtualny, wirtualny asystent, asystent AI, asystent cyfrowy
  pt: assistente virtual, assistente de IA, assistente digital, copiloto de IA
  ro: asistent virtual, asistent digital
  sk: virtuálny asistent, digitálny asistent, AI asistent
  sl: virtualni pomočnik, digitalni asistent, digitalni pomočnik
  sv: virtuell assistent, digital assistent
  see: chatbot, AI agent, voice assistant, Copilot
  see bg: асистент
  see cs: asistent
  see et: Siri
  see fr: copilote
  see hr: asistent
  see pl: asystent, asystenci
  see sk: asistent
  see sl: pomočnik

voice assistant:
  bg: гласов асистент
  cs: hlasový asistent
  da: stemmeassistent
  de: Sprachassistent
  el: φωνητικός βοηθός
  en: voice assistant
  es: asistente de voz
  et: häälassistent, häälassistendi
  fi: puheavustaja
  fr: assistant vocal
  ga: cúntóir gutha
  hr: glasovni asistent
  hu: hangasszisztens
  it: assistente vocale
  lt: balso asistentas, balso pagalbininkas
  lv: balss asistents, balss palīgs
  mt: assistent tal-vuċi
  nl: spraakassistent
  pl: asystent głosowy
  pt: assistente de voz
  ro: asistent vocal
  sk: hlasový asistent
  sl: glasovni pomočnik
  sv: röstassistent
  see: virtual assistant, speech recognition, smart speaker, Copilot
  broader: virtual assistant

Copilot:
  bg: Copilot
  cs: Copilot
  da: Copilot
  de: Copilot
  el: Copilot
  en: Copilot
  es: Copilot
  et: Copilot
  fi: Copilot
  fr: Copilot
  ga: Copilot
  hr: Copilot
  hu: Copilot
  it: Copilot
  lt: Copilot
  lv: Copilot
  mt: Copilot
  nl: Copilot
  pl: Copilot
  pt: Copilot
  ro: Copilot
  sk: Copilot
  sl: Copilot
  sv: Copilot
  see: virtual assistant, coding assistant, voice assistant, code generation, GitHub Copilot
  broader: virtual assistant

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
  see: generative AI, virtual assistant, coding assistant
  broader: artificial intelligence

AI model:
  bg: модел с изкуствен интелект, модел за машинно обучение, AI модел
  cs: model umělé inteligence, AI model
  da: AI-model
  de: KI-Modell
  el: μοντέλο τεχνητής νοημοσύνης, μοντέλο AI
  en: AI model, machine learning model
  es: modelo de IA
  et: tehisintellekti mudel, AI mudel
  fi: tekoälymalli
  fr: modèle d'IA
  ga: samhail intleachta saorga, samhail AI
  hr: model umjetne inteligencije, AI model
  hu: MI-modell, AI-modell
  it: modello di IA
  lt: dirbtinio intelekto modelis, DI modelis, AI modelis
  lv: mākslīgā intelekta modelis, MI modelis, AI modelis
  mt: mudell tal-IA, mudell tal-intelliġenza artifiċjali, mudell AI
  nl: AI-model
  pl: model AI, model sztucznej inteligencji
  pt: modelo de IA
  ro: model de IA, modele de IA
  sk: model umelej inteligencie, AI model
  sl: model umetne inteligence, AI model, modeli UI
  sv: AI-modell
  see: machine learning, language model, inference, foundation model
  broader: artificial intelligence

foundation model:
  bg: базов модел, предварително обучен модел
  cs: předtrénovaný model
  da: fortrænet model
  de: vortrainiertes Modell, Foundation Model
  el: προεκπαιδευμένο μοντέλο
  en: pretrained model, foundation model
  es: modelo preentrenado, modelo fundacional
  et: eeltreenitud mudel, eeltreenitud mudeli
  fi: esikoulutettu malli
  fr: modèle préentraîné, modèle de fondation
  ga: samhail réamhoilte
  hr: prethodno uvježban model
  hu: előtanított modell, alapmodell
  it: modello preaddestrato, modello di base, foundation model
  lt: iš anksto apmokytas modelis
  lv: iepriekš apmācīts modelis
  mt: foundation model
  nl: voorgetraind model, basismodel
  pl: model bazowy
  pt: modelo pré-treinado, modelo fundacional
  ro: model preantrenat
  sk: predtrénovaný model
  sl: predhodno naučen model
  sv: förtränad modell, grundmodell
  see: AI model, language model, ChatGPT
  broader: AI model

AI service:
  bg: услуга с изкуствен интелект, AI услуга
  cs: služba umělé inteligence
  da: AI-tjeneste, AI-løsninger
  de: KI-Dienst, KI als Dienst, KI-Anwendung, KI-Lösung
  el: υπηρεσία τεχνητής νοημοσύνης, υπηρεσίες AI, λύσεις AI
  en: AI service, AI as a service, AI API, AI solution
  es: servicio de IA, soluciones de IA, API de IA
  et: tehisintellekti teenus, AI teenus, AI lahendus, TI lahendused
  fi: tekoälypalvelu, tekoälyratkaisu, tekoälysovellus, tekoälysovelluksen
  fr: service d'IA, solution IA, API d'IA
  ga: seirbhís intleachta saorga, seirbhísí AI
  hr: usluga umjetne inteligencije
  hu: MI-szolgáltatás, MI-megoldás, AI-szolgáltatás
  it: servizio di IA
  lt: dirbtinio intelekto paslauga, DI sprendimai, AI paslaugos
  lv: mākslīgā intelekta pakalpojums, MI risinājumi, AI pakalpojumi
  mt: servizz tal-IA, servizzi tal-AI, soluzzjonijiet tal-IA
  nl: AI-dienst, AI-toepassing, AI-oplossing
  pl: usługa AI, AI jako usługa
  pt: serviço de IA, soluções de IA
  ro: serviciu de IA, servicii de IA, soluții IA
  sk: služba umelej inteligencie
  sl: storitev umetne inteligence
  sv: AI-tjänst, AI-lösning, AI-tillämpning
  see: artificial intelligence, AI model, AI platform, AI tool, inference
  broader: artificial intelligence

AI platform:
  bg: платформа за изкуствен интелект
  cs: AI platforma
  da: AI-platform
  de: KI-Plattform
  el: πλατφόρμα τεχνητής νοημοσύνης
  en: AI platform
  es: plataforma de IA
  et: tehisintellekti platvorm
  fi: tekoälyalusta
  fr: plateforme d'IA
  ga: ardán intleachta saorga
  hr: platforma umjetne inteligencije
  hu: MI-platform
  it: piattaforma di IA
  lt: DI platforma
  lv: MI platforma
  mt: pjattaforma tal-IA
  nl: AI-platform
  pl: platforma AI
  pt: plataforma de IA
  ro: platformă de IA
  sk: AI platforma
  sl: platforma umetne inteligence
  sv: AI-plattform
  see: AI service, MLOps, AI tool
  broader: artificial intelligence

AI tool:
  bg: AI инструменти
  cs: AI nástroje, nástroje umělé inteligence
  da: AI-værktøj
  de: KI-Tool
  el: εργαλεία AI
  en: AI tools
  es: herramientas de IA
  et: AI tööriist
  fi: tekoälytyökalu
  fr: outils d'IA
  ga: uirlisí AI, uirlis AI
  hr: AI alati, alati umjetne inteligencije
  hu: AI-eszköz
  it: strumenti di IA
  lt: DI įrankiai, AI įrankiai
  lv: MI rīki, AI rīki
  mt: għodod tal-IA, għodda tal-AI
  nl: AI-tool
  pl: narzędzia AI
  pt: ferramentas de IA
  ro: instrumente IA
  sk: AI nástroje
  sl: AI orodja, orodja UI
  sv: AI-verktyg
  see: AI service, artificial intelligence, AI platform
  broader: artificial intelligence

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
  see: machine learning, data annotation, synthetic data, language model, model training, text corpus

data annotation:
  bg: анотиране на данни, етикетиране на данни
  cs: anotace dat, označování dat
  da: dataannotering, mærkning af data, annotering, annotere, mærke data
  de: Datenannotation, Annotation, Labeling, Datenkennzeichnung, Daten annotieren, Daten labeln
  el: επισημείωση δεδομένων, σχολιασμός δεδομένων, επισημείωση, σήμανση δεδομένων, annotation
  en: data annotation, data labelling, data labeling, annotation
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
  ro: adnotarea datelor, etichetarea datelor, ?adnotare
  sk: anotácia dát, označovanie dát
  sl: označevanje podatkov, anotacija podatkov
  sv: dataannotering, datamärkning, annotering, annotera, märka data, märkning av data
  see: training data, machine learning
  see ro: adnotarea imaginilor

model training:
  bg: обучение на модел, трениране на модел
  cs: trénování modelu
  da: modeltræning, træne AI, træne model
  de: Modelltraining, KI-Training, KI trainieren, Modell trainieren
  el: εκπαίδευση μοντέλου, εκπαίδευση μοντέλων AI
  en: model training, AI training, train a model
  es: entrenamiento de modelos, entrenamiento de IA
  et: mudeli treenimine, mudeli õpetamine
  fi: mallin koulutus, tekoälyn kouluttaminen, mallin opettaminen
  fr: entraînement de modèles, entraînement
  ga: oiliúint samhla, traenáil samhla
  hr: treniranje modela
  hu: modelltanítás, modell betanítása
  it: addestramento di modelli, ?addestramento, ?training
  lt: modelio mokymas, modelio apmokymas
  lv: modeļa apmācība, modeļa trenēšana
  mt: taħriġ tal-mudell
  nl: modeltraining, AI trainen, model trainen
  pl: trenowanie modelu, uczenie modelu, trening modelu
  pt: treino de modelos, treinamento de modelos, treino de IA
  ro: antrenarea modelelor
  sk: trénovanie modelu
  sl: učenje modela, treniranje modela
  sv: modellträning, träna AI, träna modell
  see: training data, AI model, machine learning, fine-tuning, GPU server

fine-tuning:
  bg: дообучение, фино настройване
  cs: dolaďování modelu, fine-tuning
  da: finjustering, fine-tuning
  de: Fine-Tuning, Feinabstimmung, nachtrainieren, Finetuning, feintunen
  el: λεπτομερής ρύθμιση, fine-tuning
  en: fine-tuning, finetuning, fine-tune
  es: ajuste fino, fine-tuning
  et: peenhäälestus, fine-tuning
  fi: hienosäätö, hienosäädön
  fr: réglage fin, fine tuning, affinage de modèle, ajustement fin
  ga: mionchoigeartú, mionchoigeartaithe
  hr: fino podešavanje, fine-tuning
  hu: finomhangolás, fine-tuning
  it: messa a punto, fine-tuning
  lt: modelio derinimas, fine-tuning
  lv: precizēšana, fine-tuning
  mt: irfinar tal-mudell, fine-tuning
  nl: finetuning, fine-tuning, finetunen
  pl: dostrajanie modelu, fine-tuning, douczanie modelu, dotrenowanie modelu
  pt: ajuste fino, fine-tuning
  ro: ajustare fină, fine-tuning
  sk: dolaďovanie modelu, fine-tuning
  sl: fino uglaševanje, fine-tuning
  sv: finjustering, fine-tuning
  see: model training, language model
  broader: model training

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
  fr: inférence, inférence de modèles, API d'inférence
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
  see: AI model, AI service, language model, MLOps

natural language processing:
  bg: обработка на естествен език, езикови технологии, NLP
  cs: zpracování přirozeného jazyka, jazykové technologie, NLP
  da: naturlig sprogbehandling, sprogteknologi, NLP, sprogbehandling
  de: Verarbeitung natürlicher Sprache, Sprachverarbeitung, Computerlinguistik, NLP
  el: επεξεργασία φυσικής γλώσσας, γλωσσική τεχνολογία, NLP, γλωσσικά εργαλεία
  en: natural language processing, NLP, language technology, computational linguistics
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
  nl: natuurlijke taalverwerking, taaltechnologie, NLP, taalverwerking
  pl: przetwarzanie języka naturalnego, technologie językowe, NLP
  pt: processamento de linguagem natural, PLN, tecnologias da linguagem, NLP, linguagem natural
  ro: prelucrarea limbajului natural, procesarea limbajului natural, NLP, limbaj natural
  sk: spracovanie prirodzeného jazyka, jazykové technológie, NLP
  sl: obdelava naravnega jezika, jezikovne tehnologije, NLP
  sv: naturlig språkbehandling, språkteknologi, NLP, språkbehandling
  see: language model, text mining, machine translation, speech recognition
  see bg: обработка на текст
  see cs: zpracování textu
  see en: text processing
  see nl: tekstbegrip
  see pl: przetwarzanie tekstu
  see sk: spracovanie textu
  see sl: obdelava besedil
  broader: artificial intelligence

machine translation:
  bg: машинен превод, автоматичен превод, преводач онлайн, онлайн преводач, преводачески софтуер
  cs: strojový překlad, automatický překlad, překladač, online překladač, překladatelský software
  da: maskinoversættelse, automatisk oversættelse, oversættelsessoftware
  de: maschinelle Übersetzung, automatische Übersetzung, Übersetzungsprogramm, Maschinenübersetzung, Übersetzungssoftware, automatisch übersetzen
  el: μηχανική μετάφραση, αυτόματη μετάφραση, αυτόματος μεταφραστής, μεταφραστικό εργαλείο, μεταφραστικό λογισμικό
  en: machine translation, automatic translation, translation tool, translate online, translation software
  es: traducción automática, traductor automático, traductor online, software de traducción
  et: masintõlge, automaattõlge, tõlkemootor, tõlketarkvara
  fi: konekäännös, konekääntäminen, automaattinen käännös, konekäännöksen, konekääntämisen, käännösohjelma
  fr: traduction automatique, traduction IA, traduction instantanée, logiciel de traduction
  ga: meaisínaistriúchán, aistriúchán uathoibríoch, uirlis aistriúcháin, aistritheoir uathoibríoch, meaisínaistriúcháin, bogearraí aistriúcháin
  hr: strojno prevođenje, automatsko prevođenje, prevoditelj online, online prijevod, prevoditeljski softver
  hu: gépi fordítás, fordítóprogram, fordítóprogramok, fordítószoftver
  it: traduzione automatica, traduttore automatico, software di traduzione
  lt: mašininis vertimas, automatinis vertimas, automatinis vertėjas, vertimo programa
  lv: mašīntulkošana, mašīntulkojums, automātiskā tulkošana, tulkošanas rīks, tulkošanas programmatūra
  mt: traduzzjoni awtomatika, għodda tat-traduzzjoni, software tat-traduzzjoni
  nl: machinevertaling, automatische vertaling, vertaalmachine, vertaalsoftware
  pl: tłumaczenie maszynowe, tłumaczenie automatyczne, tłumacz online, translator, tłumaczenie AI, oprogramowanie do tłumaczeń
  pt: tradução automática, tradutor automático, tradutor online, software de tradução
  ro: traducere automată, traducere online, software de traducere
  sk: strojový preklad, automatický preklad, prekladač, online prekladač, prekladateľský softvér
  sl: strojno prevajanje, strojni prevod, prevajalnik, spletni prevajalnik, prevajalska programska oprema
  sv: maskinöversättning, automatisk översättning, översättningsmaskin, översätta automatiskt, översättningsprogram
  see: translation, natural language processing, DeepL, Google Translate, software localisation, language detection
  broader: translation

DeepL:
  bg: DeepL
  cs: DeepL
  da: DeepL
  de: DeepL
  el: DeepL
  en: DeepL
  es: DeepL
  et: DeepL
  fi: DeepL
  fr: DeepL
  ga: DeepL
  hr: DeepL
  hu: DeepL
  it: DeepL
  lt: DeepL
  lv: DeepL
  mt: DeepL
  nl: DeepL
  pl: DeepL
  pt: DeepL
  ro: DeepL
  sk: DeepL
  sl: DeepL
  sv: DeepL
  see: machine translation, Google Translate
  broader: machine translation

Google Translate:
  bg: Google преводач, Google Translate
  cs: Google Translate
  da: Google Translate
  de: Google Übersetzer, Google Translate
  el: Google Translate
  en: Google Translate
  es: Google Translate
  et: Google Translate
  fi: Google Translate
  fr: Google Traduction, Google Translate
  ga: Google Translate
  hr: Google prevoditelj, Google Translate
  hu: Google Fordító, Google Translate
  it: Google Translate
  lt: Google vertėjas, Google Translate
  lv: Google tulkotājs, Google Translate
  mt: Google Translate
  nl: Google Translate
  pl: Google Translate
  pt: Google Translate
  ro: Google Translate
  sk: Google Translate
  sl: Google prevajalnik, Google Translate
  sv: Google Translate
  see: machine translation, DeepL
  broader: machine translation

translation:
  bg: превод, преводач, превеждам, превеждане
  cs: překlad, překladatel, přeložit
  da: oversættelse, oversætter, oversættelsesbureau
  de: Übersetzung, Übersetzer, übersetzen, Übersetzungsbüro, Übersetzungsdienst
  el: μετάφραση, μεταφραστής, μεταφράζω, μεταφραστικό γραφείο, μεταφραστικές υπηρεσίες
  en: translation, translator, translate, translation agency
  es: traducción, traductor, traducir, agencia de traducción
  et: tõlge, tõlkija, tõlkimine, tõlkima, tõlkebüroo, tõlketeenus, tõlkimise
  fi: käännös, kääntäjä, kääntää, käännöstoimisto, käännöspalvelu, käännöksen
  fr: traduction, traducteur, traduire, agence de traduction, traductrice
  ga: aistriúchán, aistritheoir, aistrigh, aistritheoirí, aistriúcháin, aistritheora
  hr: prijevod, prevoditelj, prevođenje, prevesti, prevoditi
  hu: fordítás, fordító, fordítani, fordítóiroda
  it: traduzione, traduttore, tradurre, agenzia di traduzione
  lt: vertimas, vertėjas, versti
  lv: tulkojums, tulkošana, tulkotājs, tulkot
  mt: traduzzjoni, traduttur, ittraduċi
  nl: vertaling, vertaler, vertalen, vertaalbureau
  pl: tłumaczenie, tłumacz, przekład, tłumaczyć, przetłumaczyć
  pt: tradução, tradutor, traduzir, traduções, agência de tradução
  ro: traducere, traducător, traduceri, birou de traduceri
  sk: preklad, prekladateľ, preložiť, prekladať
  sl: prevod, prevajalec, prevajanje, prevesti, prevajati, prevajalca
  sv: översättning, översättare, översättningsbyrå, översättningstjänst
  see: machine translation, terminology, sworn translator, interpreting
  see hu: szakfordítás

speech recognition:
  bg: разпознаване на реч, гласово разпознаване, говор в текст, диктовка, реч към текст, реч в текст
  cs: rozpoznávání řeči, rozpoznávání hlasu, převod řeči, diktování, speech to text, převod řeči na text
  da: talegenkendelse, stemmegenkendelse, tale til tekst, diktering, speech-to-text
  de: Spracherkennung, Speech-to-Text, Diktieren, Diktat, Spracheingabe, Diktiersoftware, Sprache zu Text
  el: αναγνώριση ομιλίας, αναγνώριση φωνής, φωνή σε κείμενο, speech to text, υπαγόρευση, μετατροπή ομιλίας σε κείμενο, ομιλία σε κείμενο
  en: speech recognition, speech to text, voice recognition, dictation
  es: reconocimiento de voz, reconocimiento del habla, voz a texto, dictado por voz, speech to text
  et: kõnetuvastus, kõne tekstiks, dikteerimine, kõnetuvastaja, dikteerimise
  fi: puheentunnistus, puhe tekstiksi, sanelu, speech-to-text, puheentunnistuksen
  fr: reconnaissance vocale, reconnaissance de la parole, dictée vocale, speech to text
  ga: aithint cainte, aithint urlabhra, caint go téacs, deachtú, deachtaithe
  hr: prepoznavanje govora, prepoznavanje glasa, pretvaranje govora, diktiranje, speech to text, pretvorba govora u tekst
  hu: beszédfelismerés, hangfelismerés, diktálás, beszédből szöveg, speech-to-text, beszéd szöveggé alakítása, beszédfelismerő
  it: riconoscimento vocale, riconoscimento del parlato, dettatura vocale, speech to text, voce a testo, da voce a testo
  lt: kalbos atpažinimas, balso atpažinimas, balso vertimas tekstu, diktavimas, kalba į tekstą, šnekos atpažinimas
  lv: runas atpazīšana, balss atpazīšana, runa tekstā, diktēšana, balss tekstā
  mt: għarfien tad-diskors, rikonoxximent tal-vuċi, vuċi għal test, speech to text, dettatura
  nl: spraakherkenning, spraak naar tekst, dicteren, speech-to-text
  pl: rozpoznawanie mowy, rozpoznawanie głosu, speech to text, dyktowanie, zamiana mowy na tekst, mowa na tekst
  pt: reconhecimento de voz, reconhecimento de fala, ditado por voz, speech to text, voz para texto, fala para texto
  ro: recunoaștere vocală, recunoașterea vorbirii, dictare vocală, speech to text, transformare vorbire în text, voce în text
  sk: rozpoznávanie reči, rozpoznávanie hlasu, diktovanie, speech to text, prevod reči na text
  sl: prepoznavanje govora, razpoznavanje govora, pretvorba govora, narekovanje, speech to text, pretvorba govora v besedilo
  sv: taligenkänning, röstigenkänning, tal till text, diktering, speech-to-text
  see: transcription, speech synthesis, natural language processing, subtitles, voice assistant, audio
  broader: natural language processing

speech synthesis:
  bg: синтез на реч, текст в реч, TTS, четене на текст
  cs: syntéza řeči, převod textu na řeč, předčítání, text to speech, TTS
  da: talesyntese, tekst til tale, oplæsning, læse op, oplæsningsprogram, text-to-speech
  de: Sprachsynthese, Text-to-Speech, Sprachausgabe, Vorlesen, Vorlesefunktion, Stimmengenerator, KI-Stimme
  el: σύνθεση ομιλίας, μετατροπή κειμένου σε ομιλία, κείμενο σε ομιλία, text to speech, TTS
  en: speech synthesis, text to speech, TTS, read aloud, voice generator
  es: síntesis de voz, texto a voz, text to speech, TTS, lector de voz, generador de voz, voz sintética
  et: kõnesüntees, tekst kõneks, TTS
  fi: puhesynteesi, teksti puheeksi, ääneen luku, text-to-speech
  fr: synthèse vocale, synthèse de la parole, text to speech, TTS, voix de synthèse, lecture vocale, générateur de voix
  ga: sintéis cainte, téacs go caint, guth sintéiseach, TTS
  hr: sinteza govora, pretvaranje teksta u govor, text to speech, TTS, čitač teksta, tekst u govor
  hu: beszédszintézis, szövegfelolvasás, felolvasó program, text-to-speech
  it: sintesi vocale, text to speech, TTS, lettore vocale, voce sintetica, generatore vocale
  lt: kalbos sintezė, balso sintezė, teksto įgarsinimas, TTS, tekstas į balsą
  lv: runas sintēze, teksts runā, TTS, teksta ierunāšana
  mt: sintesi tad-diskors, test għal diskors, text to speech, TTS
  nl: spraaksynthese, tekst naar spraak, voorleessoftware, voorlezen, text-to-speech, stemgenerator
  pl: synteza mowy, tekst na mowę, syntezator mowy, text to speech, TTS, generator głosu, lektor AI
  pt: síntese de voz, síntese de fala, texto para voz, text to speech, TTS, leitor de voz
  ro: sinteză vocală, sinteza vorbirii, text to speech, TTS, citire text cu voce
  sk: syntéza reči, prevod textu na reč, text to speech, TTS, predčítanie
  sl: sinteza govora, text to speech, TTS, bralnik besedila, pretvorba besedila v govor
  sv: talsyntes, text till tal, text-to-speech, uppläsning, läsa upp text
  see: speech recognition, natural language processing, storytelling
  broader: natural language processing
  see pl: lektor

text recognition:
  bg: оптично разпознаване на символи, разпознаване на текст, OCR, сканиране на текст
  cs: optické rozpoznávání znaků, rozpoznávání textu, OCR, převod na text
  da: optisk tegngenkendelse, tekstgenkendelse, OCR, aflæse tekst, OCR-scanning
  de: Texterkennung, OCR, Zeichenerkennung, Text erkennen, Text aus Bildern
  el: οπτική αναγνώριση χαρακτήρων, αναγνώριση κειμένου, OCR, σάρωση κειμένου
  en: text recognition, OCR, optical character recognition, scan to text, read text from images, image to text
  es: reconocimiento óptico de caracteres, reconocimiento de texto, OCR, escaneo OCR, extraer texto de imágenes
  et: tekstituvastus, optiline märgituvastus, OCR, teksti skannimine
  fi: tekstintunnistus, OCR, tekstin tunnistus, optinen lukeminen, tekstintunnistuksen
  fr: reconnaissance optique de caractères, reconnaissance de texte, ROC, OCR, océrisation, lecture automatique, numérisation OCR, image en texte
  ga: aithint optúil carachtar, aithint téacs, OCR
  hr: optičko prepoznavanje znakova, prepoznavanje teksta, OCR, čitanje teksta
  hu: optikai karakterfelismerés, szövegfelismerés, OCR, karakterfelismerés
  it: riconoscimento ottico dei caratteri, riconoscimento del testo, OCR, lettura OCR, da immagine a testo
  lt: optinis simbolių atpažinimas, teksto atpažinimas, OCR, teksto skenavimas
  lv: optiskā rakstzīmju atpazīšana, teksta atpazīšana, OCR, teksta skenēšana
  mt: rikonoxximent ottiku tal-karattri, rikonoxximent tat-test, OCR
  nl: tekstherkenning, optische tekenherkenning, OCR, tekst herkennen, afbeelding naar tekst
  pl: rozpoznawanie tekstu, optyczne rozpoznawanie znaków, OCR, odczyt tekstu, obraz na tekst
  pt: reconhecimento ótico de caracteres, reconhecimento de texto, OCR, digitalização OCR
  ro: recunoaștere optică a caracterelor, recunoașterea textului, OCR, scanare OCR
  sk: optické rozpoznávanie znakov, rozpoznávanie textu, OCR, prevod na text
  sl: optično prepoznavanje znakov, prepoznavanje besedila, OCR
  sv: textigenkänning, optisk teckenigenkänning, OCR, läsa av text, OCR-tolkning
  see: document processing, image recognition, handwriting recognition, document digitisation, number plate recognition

handwriting recognition:
  bg: разпознаване на ръкописен текст
  cs: rozpoznávání rukopisu
  da: håndskriftsgenkendelse
  de: Handschrifterkennung
  el: αναγνώριση χειρογράφου
  en: handwriting recognition
  es: reconocimiento de escritura a mano
  et: käekirjatuvastus
  fi: käsialantunnistus, käsialantunnistuksen
  fr: reconnaissance de l'écriture manuscrite
  ga: aithint lámhscríbhneoireachta
  hr: prepoznavanje rukopisa
  hu: kézírás-felismerés
  it: riconoscimento della scrittura
  lt: rašysenos atpažinimas
  lv: rokraksta atpazīšana
  mt: rikonoxximent tal-kitba
  nl: handschriftherkenning, handschrift lezen
  pl: rozpoznawanie pisma odręcznego
  pt: reconhecimento de escrita manual
  ro: recunoașterea scrisului de mână
  sk: rozpoznávanie rukopisu
  sl: prepoznavanje rokopisa
  sv: handskriftsigenkänning
  see: text recognition
  broader: text recognition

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
  broader: computer vision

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
  see: image recognition, image processing, video analysis, quality control
  broader: artificial intelligence

image processing:
  bg: обработка на изображения
  cs: zpracování obrazu
  da: billedbehandling
  de: Bildverarbeitung
  el: επεξεργασία εικόνας
  en: image processing
  es: procesamiento de imágenes, tratamiento de imágenes
  et: pilditöötlus, pildi töötlemine
  fi: kuvankäsittely
  fr: traitement d'images
  ga: próiseáil íomhánna
  hr: obrada slike, obrada slika
  hu: képfeldolgozás
  it: elaborazione delle immagini
  lt: vaizdų apdorojimas
  lv: attēlu apstrāde, attēlu apstrāžu
  mt: ipproċessar tal-immaġni
  nl: beeldverwerking
  pl: przetwarzanie obrazów
  pt: processamento de imagem, processamento de imagens, tratamento de imagem
  ro: prelucrarea imaginilor, procesarea imaginilor
  sk: spracovanie obrazu
  sl: obdelava slik
  sv: bildbehandling
  see: computer vision, image recognition, graphic design, image analysis, photo editing, Photoshop
  see da: Photoshop
  see en: image enhancement
  see fi: Photoshop
  see hu: Photoshop
  see sv: Photoshop

image analysis:
  bg: анализ на изображения
  cs: analýza obrazu
  da: billedanalyse
  de: Bildanalyse
  el: ανάλυση εικόνας
  en: image analysis
  es: análisis de imágenes
  et: pildianalüüs, pildianalüüsi
  fi: kuva-analyysi
  fr: analyse d'images
  ga: anailís íomhánna
  hr: analiza slike
  hu: képelemzés
  it: analisi delle immagini
  lt: vaizdų analizė
  lv: attēlu analīze
  mt: analiżi tal-immaġni
  nl: beeldanalyse
  pl: analiza obrazu
  pt: análise de imagem, análise de imagens
  ro: analiza imaginilor
  sk: analýza obrazu
  sl: analiza slik
  sv: bildanalys
  see: image processing, image recognition, photo editing
  broader: image processing

face recognition:
  bg: лицево разпознаване, разпознаване на лица
  cs: rozpoznávání obličejů, rozpoznávání tváří, rozpoznání obličeje
  da: ansigtsgenkendelse, genkende ansigter
  de: Gesichtserkennung, Gesichter erkennen, Gesichtsscan
  el: αναγνώριση προσώπου
  en: face recognition, facial recognition
  es: reconocimiento facial, identificación facial, reconocimiento de caras
  et: näotuvastus, näo tuvastamine
  fi: kasvojentunnistus, kasvontunnistus, kasvojen tunnistus, kasvojentunnistuksen, kasvontunnistuksen
  fr: reconnaissance faciale, identification faciale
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
  see: biometrics, image recognition, emotion recognition
  broader: image recognition
  see en: facial ID, face ID
  see fr: visage

object detection:
  bg: откриване на обекти, разпознаване на обекти
  cs: detekce objektů, rozpoznávání objektů
  da: objektdetektion, objektgenkendelse
  de: Objekterkennung, Objektdetektion
  el: ανίχνευση αντικειμένων, αναγνώριση αντικειμένων, εντοπισμός αντικειμένων
  en: object detection, object recognition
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
  see: image recognition, computer vision, number plate recognition, video analysis
  broader: computer vision
  see en: object tracking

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
  nl: kentekenherkenning, nummerplaatherkenning, ANPR
  pl: rozpoznawanie tablic rejestracyjnych, odczyt tablic rejestracyjnych, ANPR
  pt: reconhecimento de matrículas, reconhecimento de placas, leitura de matrículas, ANPR
  ro: recunoașterea numerelor de înmatriculare, citire numere auto, recunoaștere numere auto, ANPR
  sk: rozpoznávanie evidenčných čísel, rozpoznávanie ŠPZ
  sl: prepoznavanje registrskih tablic, prepoznava tablic, ANPR
  sv: registreringsskyltavläsning, nummerplåtsigenkänning, ANPR
  see: text recognition, object detection, video surveillance, number plate camera
  broader: image recognition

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
  fr: analyse vidéo, analyse de vidéos, vidéo intelligente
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
  see: computer vision, video surveillance, object detection, video
  broader: computer vision
  see fr: vidéosurveillance algorithmique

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
  broader: generative AI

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
  bg: автоматично резюмиране, обобщаване на текст, резюмиране
  cs: automatická sumarizace, shrnutí textu, sumarizace
  da: automatisk resumé, tekstresumé, opsummere, sammenfatte
  de: Textzusammenfassung, automatische Zusammenfassung
  el: αυτόματη περίληψη, σύνοψη κειμένου, περίληψη κειμένων
  en: automatic summarisation, text summarization, summarisation, summarize
  es: resumen automático, resumen de textos, resumir
  et: automaatne kokkuvõte, teksti kokkuvõtmine, kokkuvõtte tegemine, kokkuvõtte tegemise
  fi: automaattinen tiivistäminen, tekstin tiivistäminen, tiivistää
  fr: résumé automatique, synthèse de texte, résumer, résumé de texte, synthèse automatique
  ga: achoimriú uathoibríoch, achoimriú téacs, achoimriú, achoimrithe
  hr: automatsko sažimanje, sažimanje teksta, sažeti tekst
  hu: automatikus összefoglalás, szövegösszefoglalás, összefoglalás
  it: riassunto automatico, sintesi di testi, riassumere, sintesi automatica
  lt: automatinis santraukų sudarymas, teksto santrauka
  lv: automātisks kopsavilkums, teksta kopsavilkums
  mt: sommarju awtomatiku, sommarju tat-test
  nl: automatische samenvatting, tekstsamenvatting, samenvatten
  pl: automatyczne streszczanie, streszczenie tekstu, streszczać, podsumowanie tekstu
  pt: resumo automático, sumarização de texto, resumir texto, resumir
  ro: rezumare automată, rezumarea textelor
  sk: automatická sumarizácia, zhrnutie textu, sumarizácia
  sl: samodejno povzemanje, povzemanje besedil, povzeti besedilo
  sv: automatisk sammanfattning, textsammanfattning, sammanfatta
  see: natural language processing, text mining, text summary
  see mt: fil-qosor
  broader: natural language processing

text summary:
  bg: резюме
  cs: shrnutí
  da: resumé
  de: Zusammenfassung
  el: περίληψη, σύνοψη
  en: ?summary
  es: ?resumen
  et: kokkuvõte
  fi: tiivistelmä, yhteenveto, yhteenvedon
  fr: ?résumé
  ga: achoimre
  hr: sažetak, sažeci
  hu: összefoglaló
  it: riassunto
  lt: santrauka
  lv: kopsavilkums
  mt: sommarju
  nl: samenvatting
  pl: streszczenie
  pt: ?resumo
  ro: ?rezumat
  sk: zhrnutie
  sl: povzetek, povzetki
  sv: sammanfattning
  see: automatic summarisation, overview, summary

text mining:
  bg: анализ на текст
  cs: analýza textu, dolování z textu, vytěžování textu
  da: tekstanalyse, text mining
  de: Textanalyse, Text Mining, Textauswertung, Textmining
  el: ανάλυση κειμένου, εξόρυξη κειμένου, text mining
  en: text mining, text analysis, text analytics
  es: análisis de textos, minería de textos, text mining, análisis textual
  et: tekstianalüüs, tekstikaeve, tekstianalüüsi
  fi: tekstianalyysi, tekstinlouhinta
  fr: analyse de texte, fouille de textes, text mining, analyse textuelle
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
  broader: natural language processing
  see bg: извличане на информация от текст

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
  see: text mining, natural language processing, media monitoring, emotion recognition
  broader: text mining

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
  broader: natural language processing

data classification:
  bg: автоматична класификация
  cs: klasifikace dat
  da: dataklassificering
  de: Datenklassifikation, Klassifikator, ?Klassifizierung, ?Klassifikation, klassifizieren
  el: ταξινόμηση δεδομένων, κατηγοριοποίηση δεδομένων, κατηγοριοποίηση
  en: data classification, classifier, categorisation
  es: clasificación de datos, clasificación automática, categorización
  et: andmete liigitamine, klassifitseerimine, andmete liigitamise, klassifitseerimise
  fi: datan luokittelu
  fr: classification de données, classification automatique, catégorisation, classer des données
  ga: aicmiú sonraí
  hr: klasifikacija podataka
  hu: adatosztályozás
  it: classificazione dei dati, classificazione automatica, categorizzazione
  lt: duomenų klasifikavimas
  lv: datu klasifikācija
  mt: klassifikazzjoni tad-data
  nl: dataclassificatie
  pl: klasyfikacja danych
  pt: classificação de dados, classificação automática, categorização
  ro: clasificarea datelor, clasificare automată, categorizare
  sk: klasifikácia údajov
  sl: razvrščanje podatkov
  sv: dataklassificering
  see: machine learning, cluster analysis, text classification, keyword extraction

text classification:
  bg: класификация на текст
  cs: klasifikace textu
  da: tekstklassificering
  de: Textklassifikation
  el: ταξινόμηση κειμένου
  en: text classification, document classification
  es: clasificación de textos
  et: teksti liigitamine
  fi: tekstin luokittelu
  fr: classification de textes
  ga: aicmiú téacs
  hr: klasifikacija teksta
  hu: szövegosztályozás
  it: classificazione di testi
  lt: teksto klasifikavimas
  lv: teksta klasifikācija
  mt: klassifikazzjoni tat-test
  nl: tekstclassificatie
  pl: klasyfikacja tekstu
  pt: classificação de textos
  ro: clasificarea textelor
  sk: klasifikácia textu
  sl: razvrščanje besedil
  sv: textklassificering
  see: data classification, text mining
  broader: text mining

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
  broader: natural language processing

search engine:
  bg: търсачка, търсеща машина, търсене в интернет
  cs: vyhledávač, ?vyhledávání
  da: søgemaskine, søgefunktion
  de: Suchmaschine, Suchdienst, Suchfunktion, ?Suche
  el: μηχανή αναζήτησης
  en: search engine, search engines
  es: buscador, motor de búsqueda
  et: otsingumootor, otsimootor, ?otsing
  fi: hakukone, hakutoiminto, ?haku, hakutoiminnon
  fr: moteur de recherche
  ga: inneall cuardaigh, cuardach gréasáin
  hr: tražilica, pretraživač, ?pretraživanje
  hu: keresőmotor, keresőgép, keresőprogram, kereső, keresőprogramok
  it: motore di ricerca
  lt: paieškos sistema, paieškos variklis, paieška internete
  lv: meklētājprogramma, meklētājs, meklēšana internetā
  mt: magna tat-tiftix, search engine, tiftix fl-internet
  nl: zoekmachine, zoekfunctie
  pl: wyszukiwarka, wyszukiwarka internetowa, ?wyszukiwanie, wyszukiwarek
  pt: motor de busca, motor de pesquisa, buscador
  ro: motor de căutare, motoare de căutare
  sk: vyhľadávač, ?vyhľadávanie
  sl: iskalnik, spletni iskalnik, ?iskanje
  sv: sökmotor, söktjänst, sökfunktion
  see: semantic search, full-text search
  see bg: Google, търся
  see cs: hledat, Google, Seznam, hledání
  see da: Google
  see de: Google
  see el: Google
  see en: enterprise search, Google
  see es: Google
  see et: Google
  see fi: Google
  see fr: Google, Qwant, référencement naturel
  see ga: Google
  see hr: tražiti, Google, pretraživati
  see hu: Google, keresni
  see it: Google
  see lt: Google
  see lv: Google
  see mt: Google
  see nl: Google, doorzoeken
  see pl: szukanie, szukać, Google
  see pt: Google
  see ro: Google
  see sk: hľadať, Google, hľadanie
  see sl: iskati, Google, poišči
  see sv: Google

full-text search:
  bg: пълнотекстово търсене
  cs: fulltextové vyhledávání
  da: fritekstsøgning
  de: Volltextsuche
  el: αναζήτηση κειμένου
  en: full-text search
  es: búsqueda de texto completo
  et: täistekstiotsing
  fi: tekstihaku, tekstihaun
  fr: recherche plein texte
  ga: cuardach lántéacs
  hr: pretraživanje punog teksta
  hu: teljes szöveges keresés
  it: ricerca full text
  lt: viso teksto paieška
  lv: pilnteksta meklēšana
  mt: full-text search
  nl: full-text zoeken
  pl: wyszukiwanie pełnotekstowe
  pt: pesquisa de texto integral
  ro: căutare full-text
  sk: fulltextové vyhľadávanie
  sl: iskanje po celotnem besedilu
  sv: fritextsökning, fritextsök
  see: search engine, search index, document search
  broader: search engine

semantic search:
  bg: семантично търсене, смислово търсене
  cs: sémantické vyhledávání
  da: semantisk søgning, intelligent søgning
  de: semantische Suche, intelligente Suche
  el: σημασιολογική αναζήτηση, έξυπνη αναζήτηση
  en: semantic search
  es: búsqueda semántica
  et: semantiline otsing, tähenduspõhine otsing
  fi: semanttinen haku, älykäs haku
  fr: recherche sémantique
  ga: cuardach séimeantach
  hr: semantičko pretraživanje
  hu: szemantikus keresés, okos keresés
  it: ricerca semantica
  lt: semantinė paieška
  lv: semantiskā meklēšana
  mt: tiftix semantiku
  nl: semantisch zoeken, slim zoeken
  pl: wyszukiwanie semantyczne, wyszukiwanie znaczeniowe
  pt: pesquisa semântica, busca semântica
  ro: căutare semantică
  sk: sémantické vyhľadávanie
  sl: semantično iskanje
  sv: semantisk sökning, smart sökning
  see: search engine, retrieval-augmented generation, text embedding, vector database
  broader: search engine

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
  see: language model, semantic search, document chat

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
  da: anbefalingssystem
  de: Empfehlungssystem, Empfehlungsdienst, Recommender
  el: σύστημα συστάσεων, προτάσεις προϊόντων, εξατομικευμένες προτάσεις
  en: recommendation system, recommender system, recommendation engine, personalised recommendations
  es: sistema de recomendación, recomendador, recomendaciones personalizadas, recomendación de productos
  et: soovitussüsteem
  fi: suosittelujärjestelmä, suosittelu
  fr: système de recommandation, moteur de recommandation, suggestions personnalisées, recommandation de produits
  ga: córas moltaí
  hr: sustav za preporuke, sustav preporuka, preporuke proizvoda
  hu: ajánlórendszer
  it: sistema di raccomandazione, suggerimenti personalizzati, consigli personalizzati
  lt: rekomendacijų sistema, rekomendavimo sistema
  lv: ieteikumu sistēma, ieteikumi produktiem
  mt: sistema ta' rakkomandazzjoni
  nl: aanbevelingssysteem
  pl: system rekomendacji, system rekomendacyjny, polecanie produktów, silnik rekomendacji
  pt: sistema de recomendação, recomendações personalizadas, recomendação de produtos
  ro: sistem de recomandare, recomandări personalizate, sisteme de recomandare
  sk: odporúčací systém, odporúčania produktov
  sl: priporočilni sistem, priporočila izdelkov
  sv: rekommendationssystem, rekommendationsmotor
  see: machine learning, customer analysis
  see da: anbefalinger
  see de: Empfehlungen
  see et: soovitused
  see fi: suositukset
  see ga: moltaí
  see nl: aanbevelingen
  see pl: rekomendacje
  see pt: recomendação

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
  broader: knowledge base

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
  bg: терминология, термини, специализирани думи
  cs: terminologie, názvosloví, odborné výrazy
  da: terminologi
  de: Terminologie, Fachwortschatz, Fachbegriffe
  el: ορολογία
  en: terminology
  es: terminología
  et: terminoloogia, terminid, oskussõnad
  fi: terminologia, termistö
  fr: terminologie
  ga: téarmaíocht, téarmaí, téarma, téarmaíochta
  hr: nazivlje, terminologija, stručni izrazi
  hu: terminológia, szakszókincs, terminológiai
  it: terminologia
  lt: terminija, terminologija
  lv: terminoloģija
  mt: terminoloġija, termini
  nl: terminologie
  pl: terminologia, terminy fachowe
  pt: terminologia
  ro: terminologie
  sk: terminológia, názvoslovie, odborné výrazy, terminológií
  sl: terminologija, strokovni izrazi, izrazje
  sv: terminologi
  see: dictionary, translation, ontology, term base, glossary
  see cs: pojmy
  see de: Begriffe
  see el: θησαυρός όρων
  see lt: terminas žodynas
  see pl: słownictwo
  see sk: pojmy

term base:
  bg: терминологичен речник
  cs: terminologická databáze
  da: termbase
  de: Terminologiedatenbank
  el: βάση ορολογίας
  en: term base, termbase
  es: base terminológica
  et: terminibaas, terminibaasi
  fi: termipankki, termipankin
  fr: base terminologique
  ga: bunachar téarmaíochta
  hr: terminološka baza
  hu: terminológiai adatbázis
  it: base terminologica
  lt: terminų bankas
  lv: terminu datubāze
  mt: bażi tad-data terminoloġika
  nl: terminologiebank
  pl: baza terminologiczna
  pt: base terminológica
  ro: bază terminologică
  sk: terminologická databáza
  sl: terminološka zbirka
  sv: termbank
  see: terminology, dictionary
  broader: terminology

dictionary:
  bg: речник, речници, тълковен речник
  cs: slovník
  da: ordbog
  de: Wörterbuch
  el: λεξικό
  en: dictionary, lexicon
  es: diccionario
  et: sõnastik, sõnaraamat, sõnaraamatud
  fi: sanakirja
  fr: dictionnaire
  ga: foclóir, foclóirí, foclóra
  hr: rječnik, rječnici
  hu: szótár
  it: dizionario, vocabolario
  lt: žodynas
  lv: vārdnīca
  mt: dizzjunarju
  nl: woordenboek
  pl: słownik
  pt: dicionário
  ro: dicționar, dicționare
  sk: slovník
  sl: slovar, slovarji
  sv: ordbok, lexikon, ordböcker
  see: terminology, text corpus, glossary, controlled vocabulary, thesaurus, term base
  see cs: tezaurus, tezauru
  see da: leksikon, Den Danske Ordbog
  see de: Wortschatz, Lexikon, Duden
  see en: vocabulary
  see es: vocabulario, definición de palabras
  see fr: vocabulaire
  see hr: tezaurus, leksikon
  see hu: szókincs, lexikon
  see it: significato delle parole
  see mt: kelma Maltija
  see nl: Van Dale, woordenschat
  see pt: vocabulário, significado de palavras, tesauro
  see ro: DEX, vocabular
  see sl: tezaver, SSKJ
  see sv: SAOL

glossary:
  bg: глосар
  cs: glosář
  da: ordliste, glossar
  de: Glossar
  el: γλωσσάρι, γλωσσάριο
  en: glossary
  es: glosario
  et: seletav sõnastik
  fi: sanasto, sanaluettelo
  fr: glossaire, lexique
  ga: gluais
  hr: pojmovnik, pojmovnici
  hu: szójegyzék
  it: glossario
  lt: žodynėlis
  lv: glosārijs
  mt: glossarju
  nl: woordenlijst, glossarium
  pl: glosariusz
  pt: glossário
  ro: glosar
  sk: glosár
  sl: glosar
  sv: ordlista
  see: dictionary, terminology, controlled vocabulary
  broader: dictionary

text corpus:
  bg: езиков корпус, текстов корпус
  cs: jazykový korpus, textový korpus
  da: tekstkorpus, sprogkorpus
  de: Textkorpus, Korpus, Sprachkorpus
  el: σώμα κειμένων, κειμενικό σώμα
  en: text corpus, corpus, corpora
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
  see: natural language processing, training data, language model
  see en: parallel corpus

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
  fr: transcription, retranscription, transcrire, retranscrire
  ga: tras-scríobh, trascríobh, tras-scríbhinn
  hr: transkripcija, prijepis, prijepis razgovora, pretipkavanje, transkribirati
  hu: leiratozás, hanganyag leirata, leirat, hangból szöveg, legépelés, leiratok
  it: trascrizione, sbobinatura, trascrivere, trascrizione audio
  lt: transkribavimas, transkripcija
  lv: transkripcija, transkribēšana, audio pārvēršana tekstā
  mt: traskrizzjoni
  nl: transcriptie, transcriberen, uitschrijven, uittypen
  pl: transkrypcja, przepisywanie nagrań, spisywanie nagrań, zapis rozmowy, transkrybować
  pt: transcrição, transcrever, transcrições, transcrição de áudio
  ro: transcriere, transcript, transcriere audio
  sk: prepis reči, prepis nahrávok, prepis, transkripcia, prepísať nahrávku, transkripcií
  sl: prepis govora, transkripcija, prepis, prepisovanje posnetkov, prepisati posnetek
  sv: transkribering, transkription, transkribera, skriva ut intervju
  see: speech recognition, subtitles
  see fr: prise de notes
  see lt: iššifravimas
  see lv: atšifrēšana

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
  hr: titlovi, podnaslovi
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
  see: transcription, translation, speech recognition
  see hr: prijevod filma

spell checking:
  bg: проверка на правописа, правописна проверка
  cs: kontrola pravopisu
  da: stavekontrol
  de: Rechtschreibprüfung
  el: ορθογραφικός έλεγχος
  en: spell checking, spell checker, spellcheck
  es: corrector ortográfico, corrección ortográfica
  et: õigekirjakontroll, speller
  fi: oikeinkirjoituksen tarkistus, oikoluku, oikolukija
  fr: correcteur orthographique, correction orthographique
  ga: seiceálaí litrithe, seiceáil litrithe
  hr: provjera pravopisa
  hu: helyesírás-ellenőrzés
  it: correttore ortografico, controllo ortografico
  lt: rašybos tikrinimas
  lv: pareizrakstības pārbaude
  mt: kontroll tal-ortografija, spell checker
  nl: spellingcontrole, spellingchecker, taalcontrole
  pl: sprawdzanie pisowni, autokorekta
  pt: corretor ortográfico, verificação ortográfica
  ro: corector ortografic, verificarea ortografiei
  sk: kontrola pravopisu
  sl: črkovalnik, preverjanje črkovanja
  sv: stavningskontroll, rättstavning
  see: natural language processing, dictionary, proofreading, grammar checker, plain language, writing assistant
  see bg: правопис, коректор, граматика
  see cs: pravopis, gramatika
  see da: stave, stavning
  see de: Rechtschreibung
  see el: ορθογραφία, διορθωτής κειμένου
  see en: spelling, grammar
  see es: ortografía, faltas de ortografía, gramática
  see et: õigekiri, õigekirja
  see fi: kielioppi, oikoluvun
  see fr: orthographe, correcteur, grammaire, fautes d'orthographe
  see ga: gramadach, litriú, GaelSpell, litrithe
  see hr: pravopis, gramatika
  see hu: helyesírás
  see it: ortografia, grammatica, errori di ortografia
  see lt: rašybos klaidos
  see lv: pareizrakstība
  see mt: ortografija, grammatika
  see nl: spelling
  see pl: poprawność językowa
  see pt: ortografia, erros ortográficos, gramática
  see ro: ortografie, gramatică, greșeli de scriere
  see sk: pravopis, gramatika
  see sl: pravopis, slovnica
  see sv: stavning

proofreading:
  bg: корекция на текст
  cs: korektura
  da: korrekturlæsning, korrektur
  de: Korrektorat, Korrekturlesen, Lektorat
  el: διόρθωση κειμένου
  en: proofreading
  es: corrección de pruebas
  et: keelekorrektuur
  fi: kielentarkistus, kielenhuolto
  fr: relecture, correction d'épreuves
  ga: léamh profaí
  hr: lektura, lektor
  hu: korrektúra, korrektúrák
  it: correzione di bozze
  lt: teksto taisymas
  lv: korektūra
  mt: qari tal-provi
  nl: proeflezen
  pl: korekta tekstu, korekta
  pt: revisão de texto
  ro: corectură
  sk: korektúra
  sl: lektoriranje, lektor
  sv: korrekturläsning, språkgranskning
  see: spell checking, translation, grammar checker

grammar checker:
  bg: проверка на граматиката
  cs: kontrola gramatiky
  da: grammatikkontrol
  de: Grammatikprüfung
  el: γραμματικός έλεγχος
  en: grammar checker
  es: corrector gramatical
  et: grammatikakontroll
  fi: kieliopin tarkistus
  fr: correcteur grammatical
  ga: seiceálaí gramadaí
  hr: provjera gramatike
  hu: nyelvtani ellenőrzés
  it: controllo grammaticale
  lt: gramatikos tikrinimas
  lv: gramatikas pārbaude, gramatikas pārbaužu
  mt: kontroll tal-grammatika
  nl: grammaticacontrole
  pl: sprawdzanie gramatyki
  pt: corretor gramatical
  ro: corector gramatical
  sk: kontrola gramatiky
  sl: preverjanje slovnice
  sv: grammatikkontroll
  see: spell checking, proofreading

document processing:
  bg: обработка на документи
  cs: zpracování dokumentů, vytěžování dokumentů
  da: dokumentbehandling, aflæse dokumenter
  de: Dokumentenverarbeitung, Dokumentenerkennung, Dokumentenanalyse, Dokumente auslesen, IDP
  el: επεξεργασία εγγράφων, αυτόματη επεξεργασία εγγράφων
  en: document processing, document analysis, document understanding, intelligent document processing
  es: procesamiento de documentos, captura de documentos
  et: dokumenditöötlus, dokumentide töötlemine, dokumentide automaattöötlus, dokumentide töötlemise
  fi: asiakirjojen käsittely, dokumenttien käsittely
  fr: traitement de documents, analyse de documents, extraction de documents, LAD, traitement documentaire
  ga: próiseáil doiciméad
  hr: obrada dokumenata
  hu: dokumentumfeldolgozás, dokumentumok feldolgozása, iratfeldolgozás
  it: elaborazione dei documenti, acquisizione documenti, estrazione da documenti
  lt: dokumentų apdorojimas
  lv: dokumentu apstrāde, dokumentu apstrāžu
  mt: ipproċessar tad-dokumenti
  nl: documentverwerking, documentherkenning, documenten verwerken, documenten uitlezen
  pl: przetwarzanie dokumentów, obróbka dokumentów
  pt: processamento de documentos, captura de documentos
  ro: procesarea documentelor
  sk: spracovanie dokumentov, vyťažovanie dokumentov
  sl: obdelava dokumentov
  sv: dokumenttolkning, dokumentbearbetning, dokumenthantering med AI, läsa av dokument
  see: text recognition, workflow, document digitisation

knowledge base:
  bg: база знания, база от знания
  cs: znalostní báze, báze znalostí
  da: vidensbase, vidensdatabase
  de: Wissensdatenbank, Wissensbasis
  el: βάση γνώσεων
  en: knowledge base, knowledgebase
  es: base de conocimientos
  et: teadmusbaas, teabebaas, teadmusbaasid, teadmiste baas, teabebaasi
  fi: tietämyskanta, tietopankki, tietopohja, tietopankin
  fr: base de connaissances
  ga: bonn eolais
  hr: baza znanja
  hu: tudásbázis, tudástár
  it: base di conoscenza, knowledge base
  lt: žinių bazė
  lv: zināšanu bāze, zināšanu datubāze
  mt: bażi tal-għarfien
  nl: kennisbank, kennisdatabank
  pl: baza wiedzy
  pt: base de conhecimento
  ro: bază de cunoștințe
  sk: znalostná báza, databáza znalostí
  sl: baza znanja
  sv: kunskapsbas, kunskapsbank, kunskapsdatabas
  see: knowledge graph, knowledge management, wiki, question answering
  see da: vidensdeling
  see nl: kennisdeling

knowledge management:
  bg: управление на знания
  cs: znalostní management
  da: vidensstyring
  de: Wissensmanagement
  el: διαχείριση γνώσης
  en: knowledge management
  es: gestión del conocimiento, knowledge management
  et: teadmusjuhtimine
  fi: tietämyksenhallinta
  fr: gestion des connaissances, knowledge management
  ga: bainistíocht eolais
  hr: upravljanje znanjem
  hu: tudásmenedzsment
  it: gestione della conoscenza, knowledge management
  lt: žinių valdymas
  lv: zināšanu pārvaldība
  mt: ġestjoni tal-għarfien
  nl: kennisbeheer, kennismanagement
  pl: zarządzanie wiedzą
  pt: gestão do conhecimento
  ro: managementul cunoștințelor
  sk: manažment znalostí
  sl: upravljanje znanja
  sv: kunskapshantering
  see: knowledge base, wiki

wiki:
  bg: уики, wiki
  cs: wiki
  da: wiki
  de: Wiki, Wikis
  el: wiki
  en: wiki
  es: wiki
  et: wiki, viki
  fi: wiki
  fr: wiki
  ga: vicí, wiki
  hr: wiki
  hu: wiki
  it: wiki
  lt: wiki
  lv: wiki
  mt: wiki
  nl: wiki
  pl: wiki
  pt: wiki
  ro: wiki
  sk: wiki
  sl: wiki
  sv: wiki
  see: knowledge base, collaboration software, knowledge management
  broader: knowledge base

expert system:
  bg: експертна система
  cs: expertní systém
  da: ekspertsystem
  de: Expertensystem, wissensbasiertes System
  el: έμπειρο σύστημα
  en: expert system, knowledge-based system
  es: sistema experto
  et: ekspertsüsteem
  fi: asiantuntijajärjestelmä
  fr: système expert
  ga: saineolaschóras, córas saineolach, saineolaschórais
  hr: ekspertni sustav
  hu: szakértői rendszer
  it: sistema esperto
  lt: ekspertinė sistema
  lv: ekspertsistēma, ekspertu sistēma
  mt: sistema esperta
  nl: expertsysteem
  pl: system ekspertowy, system ekspercki
  pt: sistema pericial, sistema especialista
  ro: sistem expert
  sk: expertný systém
  sl: ekspertni sistem
  sv: expertsystem
  see: decision support, artificial intelligence, rule engine
  broader: artificial intelligence
  see sv: regelmotor

decision support:
  bg: подпомагане вземането на решения
  cs: podpora rozhodování
  da: beslutningsstøtte
  de: Entscheidungsunterstützung, Entscheidungshilfe
  el: υποστήριξη αποφάσεων, σύστημα υποστήριξης αποφάσεων
  en: decision support
  es: apoyo a la decisión, ayuda a la decisión
  et: otsustustugi, otsustustoe
  fi: päätöksenteon tuki
  fr: aide à la décision, outil décisionnel, aide décisionnelle
  ga: tacaíocht cinnteoireachta
  hr: potpora odlučivanju, podrška odlučivanju
  hu: döntéstámogatás
  it: supporto alle decisioni, DSS
  lt: sprendimų parama
  lv: lēmumu atbalsts
  mt: appoġġ għad-deċiżjonijiet
  nl: beslissingsondersteuning
  pl: wspomaganie decyzji
  pt: apoio à decisão
  ro: sprijinirea deciziilor
  sk: podpora rozhodovania
  sl: podpora odločanju
  sv: beslutsstöd
  see: business intelligence, expert system, decision making
  see bg: решения за управление
  see it: decisioni
  see sl: odločitve

decision making:
  bg: вземане на решения
  cs: rozhodování
  da: beslutningstagning
  de: Entscheidungsfindung
  el: λήψη αποφάσεων
  en: decision making
  es: toma de decisiones
  et: otsustamine, otsustamise
  fi: päätöksenteko
  fr: prise de décision
  ga: cinnteoireacht
  hr: donošenje odluka, ?odlučivanje
  hu: döntéshozatal
  it: processo decisionale
  lt: sprendimų priėmimas
  lv: lēmumu pieņemšana
  mt: teħid ta' deċiżjonijiet
  nl: besluitvorming
  pl: podejmowanie decyzji
  pt: tomada de decisões, tomada de decisão
  ro: luarea deciziilor
  sk: rozhodovanie
  sl: odločanje
  sv: beslutsfattande
  see: decision support

data analysis:
  bg: анализ на данни, анализ на информация, ?анализ, аналитика на данни, анализирам данни
  cs: analýza dat, datová analýza, analytika, analyzovat data
  da: dataanalyse, ?analyse, analysere data, data analytics
  de: Datenanalyse, Datenauswertung, Analytik, Analytics, Daten auswerten, Daten analysieren, Data Analytics
  el: ανάλυση δεδομένων, αναλυτική δεδομένων, data analytics, analytics
  en: data analysis, data analytics, analytics, analyse data, analyze data
  es: análisis de datos, analítica de datos, analítica, analizar datos, data analytics, analytics
  et: andmeanalüüs, andmeanalüütika, analüütika, andmete analüüsimine, ?analüüs, andmeanalüüsi
  fi: data-analyysi, data-analytiikka, analytiikka, analysoida, analysointi, ?analyysi, data analytics
  fr: analyse de données, analytique, analyse des données, analytics, data analytics
  ga: anailís sonraí, anailísíocht sonraí, ?anailís, anailísíocht, ?anailíse, ?anailísí, anailísíochta
  hr: analiza podataka, analitika podataka, analitika, analizirati podatke
  hu: adatelemzés, adatanalitika, elemezni, ?elemzés, analitika, adatanalitikai, analitikai
  it: analisi dei dati, analisi dati, analitica, analizzare dati, data analytics, analytics
  lt: duomenų analizė, duomenų analitika, duomenų analizavimas, analitika, ?analizė
  lv: datu analīze, datu analītika, analītika, datu analizēšana, ?analīze
  mt: analiżi tad-data, analitika tad-data, ?analiżi, analitika
  nl: data-analyse, gegevensanalyse, analytics, gegevens analyseren, data analyseren, data analytics
  pl: analiza danych, analityka danych, analityka, analizować dane, dane analityczne
  pt: análise de dados, analítica de dados, data analytics, analytics
  ro: analiza datelor, analiză de date, analitică, data analytics
  sk: analýza údajov, analýza dát, dátová analytika, analytika, analyzovať dáta
  sl: analiza podatkov, podatkovna analitika, analitika, analizirati podatke
  sv: dataanalys, ?analys, analytik, analysera data, data analytics
  see: data science, business intelligence, big data, visualisation
  see bg: анализатор
  see da: analyseværktøj
  see fr: analyse statistique descriptive
  see hr: analitičar
  see sv: analysverktyg

data science:
  bg: наука за данните, data science
  cs: datová věda, data science
  da: datavidenskab, data science
  de: Data Science, Datenwissenschaft
  el: επιστήμη δεδομένων, data science
  en: data science
  es: ciencia de datos, data science
  et: andmeteadus, data science
  fi: datatiede, data science, datatieteen
  fr: science des données, data science
  ga: eolaíocht sonraí, data science
  hr: znanost o podacima, podatkovna znanost, data science
  hu: adattudomány, data science
  it: scienza dei dati, data science
  lt: duomenų mokslas, data science
  lv: datu zinātne, data science
  mt: xjenza tad-data, data science
  nl: datawetenschap, data science
  pl: nauka o danych, data science
  pt: ciência de dados, data science
  ro: știința datelor, data science
  sk: dátová veda, veda o údajoch, data science, dátových vied
  sl: podatkovna znanost, podatkovna veda, data science
  sv: data science, datavetenskap
  see: data analysis, machine learning, big data, data scientist

data scientist:
  bg: data scientist
  cs: data scientist
  da: data scientist
  de: data scientist
  el: data scientist
  en: data scientist
  es: científico de datos, data scientist
  et: andmeteadlane, andmeteadlase
  fi: datatieteilijä
  fr: data scientist
  ga: eolaí sonraí
  hr: data scientist, podatkovni znanstvenik
  hu: adattudós
  it: data scientist
  lt: duomenų mokslininkas
  lv: datu zinātnieks
  mt: data scientist
  nl: data scientist, datawetenschapper
  pl: data scientist
  pt: cientista de dados, data scientist
  ro: data scientist
  sk: data scientist
  sl: podatkovni znanstvenik
  sv: data scientist
  see: data science

business intelligence:
  bg: бизнес анализ, бизнес разузнаване, BI
  cs: business intelligence, obchodní analytika, BI
  da: business intelligence, forretningsanalyse, BI-værktøj, ?BI
  de: Business Intelligence, Geschäftsanalyse, ?BI, BI-Tool
  el: επιχειρηματική ευφυΐα, επιχειρηματική ανάλυση, BI, business intelligence
  en: business intelligence, business analytics, ?BI, BI tool
  es: inteligencia empresarial, inteligencia de negocio, business intelligence, BI
  et: ärianalüüs, ärianalüütika, äriteave, BI, äriaruandlus, ärianalüüsi
  fi: liiketoimintatiedon hallinta, liiketoiminta-analytiikka, business intelligence, BI-työkalu, ?BI
  fr: informatique décisionnelle, business intelligence, intelligence d'affaires, BI, décisionnel
  ga: faisnéis ghnó, anailísíocht ghnó, BI
  hr: poslovna inteligencija, poslovna analitika
  hu: üzleti intelligencia, üzleti elemzés, BI-eszköz, ?BI
  it: business intelligence, analisi aziendale, BI
  lt: verslo analitika, verslo analizė, BI, business intelligence
  lv: biznesa analītika, biznesa inteliģence, BI, business intelligence
  mt: intelliġenza tan-negozju, analitika tan-negozju, BI
  nl: business intelligence, bedrijfsanalyse, BI-tool, ?BI
  pl: business intelligence, analityka biznesowa, analiza biznesowa, BI
  pt: inteligência empresarial, business intelligence, inteligência de negócios, BI
  ro: informații pentru afaceri, analiză de afaceri, business intelligence, BI
  sk: business intelligence, obchodná analytika, BI
  sl: poslovna inteligenca, poslovna analitika, poslovno obveščanje
  sv: business intelligence, beslutsanalys, affärsanalys, BI-verktyg, ?BI
  see: data analysis, dashboard, reporting, Power BI, decision support
  broader: data analysis
  see da: Tableau
  see de: Tableau
  see fi: Tableau
  see hu: Tableau
  see nl: Tableau
  see sv: Tableau

Power BI:
  bg: Power BI
  cs: Power BI
  da: Power BI
  de: Power BI
  el: Power BI
  en: Power BI
  es: Power BI
  et: Power BI
  fi: Power BI
  fr: Power BI
  ga: Power BI
  hr: Power BI
  hu: Power BI
  it: Power BI
  lt: Power BI
  lv: Power BI
  mt: Power BI
  nl: Power BI
  pl: Power BI
  pt: Power BI
  ro: Power BI
  sk: Power BI
  sl: Power BI
  sv: Power BI
  see: business intelligence, dashboard
  broader: business intelligence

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
  de: Data-Mining, Wissensentdeckung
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
  see de: Datengewinnung
  broader: data analysis

prediction:
  bg: предсказване, прогноза, прогнозиране
  cs: předpověď, prognóza, predikce
  da: prognose, forudsigelse, forudsige, forecast, fremskrivning
  de: Vorhersage, Prognose, Forecast, prognostizieren
  el: πρόβλεψη, προβλέπω
  en: prediction, forecast, forecasting
  es: predicción, pronóstico, previsión, predecir, predictivo, pronosticar
  et: prognoos, ennustamine, ennustus, prognoosid, prognoosimine, ennustamise
  fi: ennuste, ennustaminen, ennakointi, forecast, ennustamisen, ennakoinnin
  fr: prévision, prédiction, prédire, pronostic
  ga: réamhaisnéis, tuar, tuartha, réamhaisnéisí
  hr: predviđanje, prognoza, predikcija
  hu: előrejelzés, prognózis, előre jelezni, forecast
  it: previsione, previsioni, predire, prevedere, predizione, predittivo
  lt: prognozė, prognozavimas
  lv: prognoze, prognozēšana, prognozēt
  mt: tbassir, previżjoni
  nl: voorspelling, prognose, forecast, prognosemodel
  pl: prognoza, prognozowanie, przewidywanie, predykcja
  pt: previsão, predição, previsões, prever, preditivo
  ro: previziune, prognoză, predicție
  sk: predpoveď, prognóza, predikcia, predikcií
  sl: napoved, napovedovanje, prognoza
  sv: prognos, förutsägelse, förutse, prediktion, prognosticera, forecast
  see: time series, machine learning, simulation, predictive analytics
  see hu: jóslás
  see lt: spėjimas
  see nl: vooruitzicht

predictive analytics:
  bg: прогнозен анализ
  cs: prediktivní analýza
  da: prædiktiv analyse
  de: Predictive Analytics
  el: προγνωστική ανάλυση
  en: predictive analytics
  es: análisis predictivo
  et: ennustav analüütika
  fi: ennakoiva analytiikka
  fr: analyse prédictive
  ga: anailísíocht thuarthach
  hr: prediktivna analitika
  hu: prediktív elemzés
  it: analisi predittiva
  lt: nuspėjamoji analizė
  lv: paredzošā analīze
  mt: analiżi predittiva
  nl: voorspellende analyse
  pl: analityka predykcyjna
  pt: análise preditiva
  ro: analiză predictivă
  sk: prediktívna analýza
  sl: napovedna analitika
  sv: prediktiv analys
  see: prediction, data analysis, machine learning
  broader: data analysis

time series:
  bg: времеви ред, времеви редове, динамичен ред
  cs: časová řada, časové řady
  da: tidsserie, tidsserier
  de: Zeitreihe, Zeitreihenanalyse
  el: χρονοσειρά, χρονοσειρές, χρονολογική σειρά
  en: time series, time series analysis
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
  see: prediction, data analysis, historical data

anomaly detection:
  bg: откриване на аномалии
  cs: detekce anomálií, odhalení odchylek
  da: anomalidetektion, afvigelsesdetektion
  de: Anomalieerkennung, Ausreißererkennung
  el: ανίχνευση ανωμαλιών, εντοπισμός ανωμαλιών
  en: anomaly detection, outlier detection
  es: detección de anomalías
  et: anomaaliate tuvastamine, anomaaliate tuvastamise
  fi: poikkeamien havaitseminen, poikkeavuuksien tunnistus
  fr: détection d'anomalies
  ga: brath aimhrialtachtaí
  hr: otkrivanje anomalija, detekcija anomalija
  hu: anomáliaészlelés, rendellenességek észlelése
  it: rilevamento delle anomalie, rilevamento anomalie, anomaly detection
  lt: anomalijų aptikimas
  lv: anomāliju noteikšana, anomāliju atklāšana
  mt: sejbien ta' anomaliji
  nl: anomaliedetectie, detectie van afwijkingen, afwijkingen opsporen
  pl: wykrywanie anomalii, wykrywanie nieprawidłowości
  pt: deteção de anomalias, detecção de anomalias
  ro: detectarea anomaliilor
  sk: detekcia anomálií, odhaľovanie anomálií
  sl: zaznavanje anomalij, odkrivanje anomalij
  sv: avvikelsedetektering, anomalidetektering
  see: intrusion detection, data analysis, machine learning, outlier
  see de: Anomalien
  see en: anomalies
  see es: anomalías
  see fi: poikkeamat
  see fr: anomalie
  see it: anomalie
  see pt: anomalias
  see ro: anomalii
  see sv: avvikelser

pattern recognition:
  bg: разпознаване на образи, разпознаване на модели
  cs: rozpoznávání vzorů
  da: mønstergenkendelse
  de: Mustererkennung
  el: αναγνώριση προτύπων
  en: pattern recognition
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
  see en: pattern matching

cluster analysis:
  bg: клъстерен анализ, клъстеризация
  cs: shluková analýza, shlukování
  da: klyngeanalyse
  de: Clusteranalyse, Clustering, Cluster-Analyse
  el: ανάλυση συστάδων, ομαδοποίηση δεδομένων, συσταδοποίηση
  en: cluster analysis, clustering
  es: análisis de conglomerados, agrupamiento de datos, clustering, agrupación de datos
  et: klasteranalüüs, klasterdamine, klasteranalüüsi, klasterdamise
  fi: klusterianalyysi, klusterointi, ryhmittelyanalyysi, klusteroinnin
  fr: partitionnement de données, analyse de grappes, clustering, analyse de clusters
  ga: anailís bhraisle, braisliú, braislithe
  hr: klasterska analiza, grupiranje podataka
  hu: klaszteranalízis, klaszterezés
  it: analisi dei cluster, raggruppamento di dati, clustering
  lt: klasterinė analizė, klasterizavimas
  lv: klasteru analīze, klasterizācija
  mt: analiżi tal-clusters
  nl: clusteranalyse
  pl: analiza skupień, grupowanie danych, klasteryzacja, klastrowanie
  pt: análise de agrupamentos, agrupamento de dados, clustering, análise de clusters
  ro: analiza clusterelor, gruparea datelor
  sk: zhluková analýza, zhlukovanie
  sl: analiza skupin, gručenje, razvrščanje v skupine
  sv: klusteranalys, klustring
  see: data classification, data mining
  see da: segmentering
  see de: Segmentierung
  see en: segmentation
  see es: segmentación
  see fr: segmentation
  see it: segmentazione
  see mt: segmentazzjoni
  see nl: segmentatie
  see pl: segmentacja
  see pt: segmentação
  see ro: segmentare
  see sk: segmentácia, segmentácií
  see sv: segmentering
  broader: data analysis

graph analysis:
  bg: анализ на графи, мрежов анализ
  cs: analýza grafů
  da: grafanalyse, netværksanalyse
  de: Graphanalyse, Netzwerkanalyse
  el: ανάλυση γράφων
  en: graph analysis, graph analytics
  es: análisis de grafos
  et: graafianalüüs, võrgustikuanalüüs, graafianalüüsi, võrgustikuanalüüsi
  fi: graafianalyysi, verkostoanalyysi
  fr: analyse de graphes
  ga: anailís ghraif
  hr: analiza grafova
  hu: gráfelemzés, hálózatelemzés
  it: analisi dei grafi
  lt: grafų analizė, tinklų analizė
  lv: grafu analīze, tīklu analīze
  mt: analiżi tal-graffs
  nl: grafenanalyse, netwerkanalyse
  pl: analiza grafów
  pt: análise de grafos
  ro: analiza grafurilor
  sk: analýza grafov
  sl: analiza grafov, analiza omrežij
  sv: grafanalys, nätverksanalys
  see: knowledge graph, data analysis
  broader: data analysis
  see ga: anailís líonra shóisialta

algorithm:
  bg: алгоритъм, алгоритми
  cs: algoritmus, algoritmy
  da: algoritme, algoritmer
  de: Algorithmus, Algorithmen
  el: αλγόριθμος
  en: algorithm
  es: algoritmo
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
  nl: algoritme
  pl: algorytm
  pt: algoritmo
  ro: algoritm
  sk: algoritmus, algoritmy
  sl: algoritem, algoritmi
  sv: algoritm, algoritmer
  see: artificial intelligence, automated decision, algorithm register, optimisation, explainable AI
  see bg: алгоритъм за търсене

optimisation:
  bg: оптимизация, оптимизиране, оптимизирам
  cs: optimalizace, optimalizovat
  da: optimering, optimere
  de: Optimierung, optimieren
  el: βελτιστοποίηση, βελτιστοποιώ
  en: optimisation, optimization, optimizer
  es: optimización, optimizar
  et: optimeerimine, optimeerima, optimeerimise
  fi: optimointi, optimoida, optimoinnin
  fr: optimisation
  ga: optamú, barrfheabhsú, optamaithe, barrfheabhsaithe
  hr: optimizacija, optimizirati
  hu: optimalizálás, optimalizálni
  it: ottimizzazione
  lt: optimizavimas, optimizuoti
  lv: optimizācija, optimizēt, optimizēšana
  mt: ottimizzazzjoni
  nl: optimalisatie, optimalisering
  pl: optymalizacja, optymalizować
  pt: otimização, otimizar
  ro: optimizare, optimizări
  sk: optimalizácia, optimalizovať, optimalizácií
  sl: optimizacija, optimizirati
  sv: optimering, optimera
  see: algorithm, simulation, operations research
  see da: forbedring
  see pt: investigação operacional
  see ro: cercetări operaționale

simulation:
  bg: симулация, моделиране и симулация, симулатор
  cs: simulace, simulátor, simulovat
  da: simulering, simulation, simulere, simulator
  de: Simulation, Simulator, simulieren
  el: προσομοίωση, προσομοιωτής
  en: simulation, simulator, modelling and simulation
  es: simulación, simulador
  et: simulatsioon, simuleerimine, simulaator, simuleerimise
  fi: simulointi, simulaatio, simuloida, simulaattori, simuloinnin
  fr: simulation, simulateur, modélisation numérique
  ga: insamhladh, ionsamhladh, insamhlóir, insamhlóirí, insamhlóra
  hr: simulacija, simulator, simulirati
  hu: szimuláció, szimulátor, szimulálni
  it: simulazione, simulatore
  lt: modeliavimas, simuliacija, simuliatorius
  lv: simulācija, simulēšana, simulators
  mt: simulazzjoni, simulatur
  nl: simulatie, simulator, simuleren, simulatiemodel
  pl: symulacja, symulator, symulować
  pt: simulação, simulador, simulações
  ro: simulare, simulator, simulări
  sk: simulácia, simulátor, simulovať, simulácií
  sl: simulacija, simulator, simulirati
  sv: simulering, simulator, simulera
  see: digital twin, prediction, optimisation
  see bg: моделиране
  see cs: modelování
  see el: μοντελοποίηση
  see et: modelleerimine, modelleerimise
  see ga: samhaltú, samhaltaithe
  see hr: modeliranje
  see lv: modelēšana
  see sk: modelovanie
  see sl: modeliranje

automation:
  bg: автоматизация, автоматизиране, автоматичен, автоматика, автоматични
  cs: automatizace, automatizovat
  da: automatisering, automatisere
  de: Automatisierung, automatisieren, Automation
  el: αυτοματοποίηση, αυτοματισμός, αυτόματος
  en: automation, automated, automate, automatic
  es: automatización, automatizar, automático
  et: automatiseerimine, automatiseeritud, automaatne, automaatika, automatiseerima, automatiseerimise, automaatse
  fi: automaatio, automatisointi, automatisoida, automaattinen, automatisoinnin, automaattisen
  fr: automatisation, automatiser, automatisé, automatiques
  ga: uathoibriú, uathoibríoch, uathoibrithe
  hr: automatizacija, automatizirati, automatika
  hu: automatizálás, automatizálni, automatizált, automatizáció
  it: automazione, automatizzazione, automatico
  lt: automatizavimas, automatizacija, automatinis, automatika, automatizuoti
  lv: automatizācija, automatizēšana, automatizēts, automātika
  mt: awtomazzjoni, awtomatizzazzjoni, awtomatiku, awtomatizzat
  nl: automatisering, geautomatiseerd
  pl: automatyzacja, automatyzować, automatyka
  pt: automatização, automação, automatizar, automático
  ro: automatizare, automatizări
  sk: automatizácia, automatizovať, automatizácií
  sl: avtomatizacija, avtomatizirati, avtomatika
  sv: automatisering, automation, automatisera
  see: workflow, robot
  see cs: automat, automatu
  see hr: automat
  see nl: robotisering
  see pl: automat
  see sk: automat
  see sl: avtomat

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
  da: dashboard, cockpit, ledelsesoverblik
  de: Dashboard, Übersichtstafel, ?Cockpit
  el: πίνακας ελέγχου, ταμπλό, dashboard, πίνακας δεικτών
  en: dashboard, management cockpit
  es: cuadro de mando, panel de control, tablero de control, dashboard, panel de indicadores
  et: töölaud, armatuurlaud, näidikulaud, dashboard, mõõdikulaud, töölaua, armatuurlaua
  fi: mittaristo, kojelauta, koontinäyttö, dashboard, raportointinäkymä
  fr: tableau de bord, dashboard, tableau de pilotage
  ga: deais, painéal rialaithe, dashboard, painéal, painéil
  hr: nadzorna ploča, kontrolna ploča, dashboard, ploča s pokazateljima
  hu: irányítópult, műszerfal, vezérlőpult, dashboard, vezetői műszerfal, irányítópultok, vezérlőpultok
  it: cruscotto, pannello di controllo, dashboard, dashboard interattiva
  lt: valdymo skydelis, prietaisų skydelis, dashboard, švieslentė, švieslenčių
  lv: informācijas panelis, vadības panelis, dashboard, infopanelis
  mt: dashboard, pannell tal-kontroll
  nl: dashboard, cockpit, managementdashboard
  pl: pulpit menedżerski, kokpit, dashboard, pulpit nawigacyjny, tablica wskaźników, ?panel
  pt: painel de controlo, painel de controle, painel de indicadores, dashboard, painéis de indicadores, tableau de bord, painel de gestão
  ro: tablou de bord, panou de control, dashboard, tablouri de bord, panouri de control
  sk: dashboard, informačný panel, ?panel
  sl: nadzorna plošča, kontrolna plošča, dashboard, plošča kazalnikov
  sv: instrumentpanel, dashboard, översiktspanel, cockpit
  see: visualisation, business intelligence, reporting, admin panel, Power BI
  broader: visualisation
  see da: kontrolpanel
  see en: control panel, scorecard
  see lt: suvestinė
  see nl: controlepaneel
  see pl: panel sterowania
  see sk: ovládací panel
  see sv: kontrollpanel

chart:
  bg: графика, диаграма
  cs: graf, diagram
  da: diagram, graf
  de: Diagramm, Schaubild, Grafik
  el: γράφημα, διάγραμμα, γραφική παράσταση
  en: chart, diagram, ?graph
  es: gráfico, diagrama
  et: diagramm, graafik
  fi: kaavio, diagrammi, graafi, kuvaaja
  fr: graphique, diagramme
  ga: cairt, léaráid, graf, cairteacha, graif
  hr: grafikon, dijagram, graf
  hu: diagram, grafikon, diagramok
  it: grafico, diagramma, grafici
  lt: diagrama, grafikas
  lv: diagramma, grafiks
  mt: grafika, dijagramma, graffs, ċart
  nl: grafiek, diagram
  pl: wykres, diagram
  pt: gráfico, diagrama
  ro: grafic, diagramă
  sk: graf, diagram, diagramu
  sl: grafikon, diagram, graf
  sv: diagram, graf
  see: visualisation, infographic
  see bg: кръгова диаграма
  see cs: koláčový graf
  see da: søjlediagram, lagkagediagram
  see en: pie chart
  see fi: pylväskaavio
  see fr: courbe, camembert
  see hu: ábra, oszlopdiagram, kördiagram
  see it: grafico a torta
  see nl: staafdiagram, taartdiagram
  see pl: wykres kołowy
  see sk: koláčový graf
  see sl: tortni diagram
  see sv: stapeldiagram, cirkeldiagram
  broader: visualisation

infographic:
  bg: инфографика
  cs: infografika
  da: infografik
  de: Infografik
  el: ινφογράφημα, infographic
  en: infographic
  es: infografía
  et: infograafika
  fi: infografiikka
  fr: infographie
  ga: grafaic faisnéise
  hr: infografika
  hu: infografika
  it: infografica
  lt: infografikas
  lv: infografika
  mt: infografika
  nl: infographic
  pl: infografika
  pt: infografia
  ro: infografic
  sk: infografika
  sl: infografika
  sv: infografik
  see: chart, visualisation
  broader: visualisation

reporting:
  bg: докладване
  cs: reporting
  da: rapportering, afrapportering
  de: Berichtswesen, Reporting
  el: υποβολή εκθέσεων
  en: reporting
  es: generación de informes, reporting
  et: aruandlus
  fi: raportointi, raportoida, raportoinnin
  fr: reporting
  ga: tuairisciú, tuairiscithe
  hr: izvješćivanje, izvještavanje
  hu: jelentéskészítés, riportkészítés
  it: reportistica, reporting
  lt: ataskaitų teikimas
  lv: ziņošana
  mt: rappurtar
  nl: rapportage, rapporteren, reporting
  pl: raportowanie, sprawozdawczość
  pt: comunicação de informações, reporting, reporte
  ro: raportare, raportări
  sk: podávanie správ, reporting, výkazníctvo
  sl: poročanje
  sv: rapportering, rapportera, reporting, redovisa
  see: dashboard, data analysis, report
  see bg: справка
  see de: Auswertung
  see es: memoria anual de actividad
  see fr: compte-rendu, comptes rendus
  see pt: relatório de gestão

report:
  bg: отчет, доклад
  cs: zpráva, výkaz, report, zprávy a výkazy
  da: rapport
  de: Bericht, Report
  el: αναφορά, έκθεση, report
  en: report, reports
  es: informe, informes, reporte
  et: aruanne, raport, aruanded, raportid, aruande
  fi: raportti, selvitys, selvityksen
  fr: rapport, rapports
  ga: tuarascáil, tuarascálacha, tuairisc, tuairiscí, tuarascála
  hr: izvješće, izvještaj
  hu: jelentés, beszámoló, riport, riportok
  it: relazione, rapporto, report
  lt: ataskaita, raportas
  lv: pārskats, ziņojums, atskaite, atskaišu
  mt: rapport, report
  nl: rapport, verslag
  pl: raport, sprawozdanie
  pt: relatório, relatórios
  ro: raport, rapoarte, dare de seamă
  sk: správa, výkaz, report
  sl: poročilo
  sv: rapport, redogörelse
  see: reporting, publication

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
  bg: виртуална реалност, VR
  cs: virtuální realita, VR
  da: virtuel virkelighed, virtual reality, VR
  de: virtuelle Realität, Virtual Reality, VR
  el: εικονική πραγματικότητα, VR
  en: virtual reality, VR
  es: realidad virtual, VR
  et: virtuaalreaalsus, VR
  fi: virtuaalitodellisuus, VR, virtual reality, virtuaalitodellisuuden
  fr: réalité virtuelle, VR, réalité immersive
  ga: réaltacht fhíorúil, VR
  hr: virtualna stvarnost, VR
  hu: virtuális valóság, VR, virtual reality
  it: realtà virtuale, VR, realtà immersiva
  lt: virtualioji realybė, virtuali realybė, VR
  lv: virtuālā realitāte, VR
  mt: realtà virtwali, VR
  nl: virtuele realiteit, virtual reality, VR
  pl: rzeczywistość wirtualna, wirtualna rzeczywistość, VR
  pt: realidade virtual, VR
  ro: realitate virtuală, VR
  sk: virtuálna realita, VR
  sl: virtualna resničnost, navidezna resničnost, VR
  sv: virtuell verklighet, virtual reality, VR
  see: augmented reality, digital twin, metaverse, VR headset, virtual tour, mixed reality
  see en: extended reality, immersive
  see es: realidad extendida
  see fr: réalité étendue
  see nl: virtuele wereld
  see pt: óculos de realidade
  see sv: virtuell värld

metaverse:
  bg: метавселена
  cs: metaverzum
  da: metavers
  de: Metaverse, Metaversum
  el: μετασύμπαν, metaverse
  en: metaverse
  es: metaverso
  et: metaversum
  fi: metaversumi
  fr: métavers
  ga: meiteavars
  hr: metaverzum
  hu: metaverzum, metaverzumok
  it: metaverso
  lt: metavisata
  lv: metaverss
  mt: metaverse
  nl: metaverse
  pl: metawersum
  pt: metaverso
  ro: metavers
  sk: metaverzum
  sl: metaverzum
  sv: metaversum, metaverse
  see: virtual reality, virtual tour, VR headset

VR headset:
  bg: VR очила
  cs: brýle VR
  da: VR-briller
  de: VR-Brille
  el: γυαλιά VR
  en: VR headset
  es: gafas VR, gafas de realidad virtual
  et: virtuaalprillid
  fi: VR-lasit
  fr: casque VR
  ga: gléas cinn VR
  hr: VR naočale
  hu: VR-szemüveg
  it: visore VR
  lt: VR akiniai
  lv: VR brilles
  mt: headset VR
  nl: VR-bril
  pl: gogle VR
  pt: óculos VR
  ro: ochelari VR
  sk: VR okuliare
  sl: VR očala
  sv: VR-glasögon
  see: virtual reality, metaverse, virtual tour

augmented reality:
  bg: добавена реалност, разширена реалност, AR
  cs: rozšířená realita, ?AR
  da: augmented reality, udvidet virkelighed
  de: Augmented Reality, erweiterte Realität
  el: επαυξημένη πραγματικότητα, AR
  en: augmented reality
  es: realidad aumentada, AR, RA
  et: liitreaalsus, AR, laiendatud reaalsus
  fi: lisätty todellisuus
  fr: réalité augmentée, AR, RA
  ga: réaltacht bhreisithe, réaltacht fhorlíonta
  hr: proširena stvarnost, ?AR
  hu: kiterjesztett valóság, kibővített valóság
  it: realtà aumentata, AR
  lt: papildytoji realybė, papildyta realybė, AR
  lv: papildinātā realitāte, paplašinātā realitāte, AR
  mt: realtà awmentata, realtà miżjuda, AR
  nl: augmented reality, toegevoegde realiteit, verrijkte realiteit
  pl: rzeczywistość rozszerzona, ?AR
  pt: realidade aumentada, ?AR, ?RA
  ro: realitate augmentată, realitate augumentată
  sk: rozšírená realita, ?AR
  sl: obogatena resničnost, razširjena resničnost, ?AR
  sv: förstärkt verklighet, augmenterad verklighet, augmented reality
  see: virtual reality, mixed reality
  see da: AR-briller
  see de: AR-Brille
  see en: AR glasses, XR
  see fi: AR-lasit
  see hu: AR-szemüveg
  see nl: AR-bril
  see sv: AR-glasögon

mixed reality:
  bg: смесена реалност
  cs: smíšená realita
  da: mixed reality
  de: Mixed Reality
  el: μεικτή πραγματικότητα
  en: mixed reality
  es: realidad mixta
  et: segareaalsus
  fi: mixed reality
  fr: réalité mixte
  ga: réaltacht mheasctha
  hr: miješana stvarnost
  hu: kevert valóság
  it: realtà mista
  lt: mišrioji realybė
  lv: jauktā realitāte
  mt: realtà mħallta
  nl: mixed reality
  pl: rzeczywistość mieszana
  pt: realidade mista
  ro: realitate mixtă
  sk: zmiešaná realita
  sl: mešana resničnost
  sv: blandad verklighet, mixed reality
  see: augmented reality, virtual reality

synthetic data:
  bg: синтетични данни
  cs: syntetická data
  da: syntetiske data
  de: synthetische Daten
  el: συνθετικά δεδομένα
  en: synthetic data, artificial data
  es: datos sintéticos
  et: sünteetilised andmed, tehisandmed
  fi: synteettinen data
  fr: données synthétiques
  ga: sonraí sintéiseacha
  hr: sintetički podaci
  hu: szintetikus adatok
  it: dati sintetici
  lt: sintetiniai duomenys
  lv: sintētiskie dati, sintētiski dati
  mt: data sintetika
  nl: synthetische data, synthetische gegevens
  pl: dane syntetyczne
  pt: dados sintéticos
  ro: date sintetice, date artificiale
  sk: syntetické údaje, syntetické dáta
  sl: sintetični podatki
  sv: syntetiska data
  see: training data, anonymisation, sample data, test data

federated learning:
  bg: федеративно обучение
  cs: federované učení
  da: fødereret læring
  de: föderiertes Lernen, Federated Learning
  el: ομοσπονδιακή μάθηση
  en: federated learning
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
  see de: verteiltes Lernen
  see en: distributed learning
  broader: machine learning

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
  broader: machine learning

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
  broader: artificial intelligence

trustworthy AI:
  bg: надежден изкуствен интелект
  cs: důvěryhodná umělá inteligence
  da: troværdig AI, ansvarlig AI
  de: vertrauenswürdige KI, verantwortungsvolle KI
  el: αξιόπιστη τεχνητή νοημοσύνη, υπεύθυνη τεχνητή νοημοσύνη
  en: trustworthy AI, responsible AI
  es: IA fiable, IA responsable, IA de confianza, IA confiable
  et: usaldusväärne tehisintellekt
  fi: luotettava tekoäly, vastuullinen tekoäly
  fr: IA digne de confiance, IA de confiance, IA responsable
  ga: intleacht shaorga iontaofa
  hr: pouzdana umjetna inteligencija
  hu: megbízható mesterséges intelligencia
  it: IA affidabile, IA responsabile
  lt: patikimas dirbtinis intelektas
  lv: uzticams mākslīgais intelekts
  mt: IA affidabbli
  nl: betrouwbare AI, verantwoorde AI
  pl: godna zaufania sztuczna inteligencja, odpowiedzialna AI
  pt: IA de confiança, IA responsável, IA confiável
  ro: IA de încredere, IA fiabilă
  sk: dôveryhodná umelá inteligencia
  sl: zaupanja vredna umetna inteligenca
  sv: tillförlitlig AI, ansvarsfull AI
  see: AI regulation, explainable AI, artificial intelligence, AI ethics, algorithmic bias
  broader: artificial intelligence
  see da: dataetik
  see de: Ethik
  see fi: etiikka
  see hu: etika, etikai
  see nl: ethiek
  see sv: etik

AI ethics:
  bg: етика на изкуствения интелект
  cs: etika umělé inteligence
  da: etisk AI
  de: KI-Ethik, ethische KI
  el: ηθική της τεχνητής νοημοσύνης, ηθική AI
  en: AI ethics
  es: ética de la IA, IA ética
  et: tehisintellekti eetika
  fi: tekoälyn etiikka, eettinen tekoäly
  fr: éthique de l'IA, IA éthique
  ga: eitic na hintleachta saorga
  hr: etika umjetne inteligencije
  hu: MI-etika, etikus MI
  it: etica dell'IA
  lt: dirbtinio intelekto etika
  lv: mākslīgā intelekta ētika
  mt: etika tal-IA
  nl: AI-ethiek, ethische AI
  pl: etyka AI
  pt: ética da IA, IA ética
  ro: etica IA
  sk: etika umelej inteligencie
  sl: etika umetne inteligence
  sv: AI-etik, etisk AI
  see: trustworthy AI, data ethics

customer analysis:
  bg: анализ на клиенти
  cs: analýza zákazníků
  da: kundeanalyse
  de: Kundenanalyse
  el: ανάλυση πελατών, ανάλυση πελατολογίου
  en: customer analysis, customer analytics, customer insights
  es: análisis de clientes, conocimiento del cliente
  et: kliendianalüüs, kliendianalüütika, kliendianalüüsi
  fi: asiakasanalyysi, asiakasanalytiikka
  fr: analyse de la clientèle, connaissance client
  ga: anailís custaiméirí
  hr: analiza kupaca
  hu: ügyfélelemzés
  it: analisi dei clienti, customer insight
  lt: klientų analizė
  lv: klientu analīze
  mt: analiżi tal-klijenti
  nl: klantanalyse
  pl: analiza klientów
  pt: análise de clientes
  ro: analiza clienților
  sk: analýza zákazníkov
  sl: analiza strank
  sv: kundanalys
  see: data analysis, recommendation system, consumer behaviour, customer loyalty
  broader: data analysis
  see it: profilazione clienti
  see pt: fidelização de clientes

consumer behaviour:
  bg: поведение на потребителите
  cs: chování zákazníků
  da: forbrugeradfærd
  de: Kundenverhalten, Konsumverhalten
  el: συμπεριφορά καταναλωτών
  en: consumer behaviour
  es: comportamiento del consumidor
  et: tarbijakäitumine, tarbijakäitumise
  fi: kuluttajakäyttäytyminen, kuluttajakäyttäytymisen
  fr: comportement des consommateurs, comportement client
  ga: iompar tomhaltóirí
  hr: ponašanje potrošača
  hu: vásárlói magatartás, fogyasztói magatartás
  it: comportamento dei consumatori
  lt: vartotojų elgsena
  lv: patērētāju uzvedība
  mt: imġiba tal-konsumatur
  nl: consumentengedrag
  pl: zachowania konsumentów
  pt: comportamento do consumidor
  ro: comportamentul consumatorului
  sk: správanie spotrebiteľov
  sl: vedenje potrošnikov
  sv: konsumentbeteende
  see: customer analysis, market research

web analytics:
  bg: уеб анализ, статистика на посещенията
  cs: webová analytika, statistiky webu
  da: webanalyse, webstatistik, besøgsstatistik
  de: Webanalyse, Webstatistik, Besucherstatistik
  el: ανάλυση ιστού, στατιστικά επισκεψιμότητας, web analytics
  en: web analytics, website statistics
  es: analítica web, estadísticas web
  et: veebianalüütika, veebistatistika, külastusstatistika
  fi: verkkoanalytiikka, web-analytiikka, kävijätilastot, kävijäseuranta
  fr: analyse d'audience, statistiques de fréquentation web, web analytique, statistiques de site, analytics web
  ga: anailísíocht gréasáin, staitisticí suímh
  hr: web analitika, statistika posjeta
  hu: webanalitika, látogatottsági statisztika
  it: analisi web, statistiche del sito, web analytics
  lt: žiniatinklio analitika, lankomumo statistika
  lv: tīmekļa analītika, apmeklējumu statistika
  mt: analitika tal-web, statistika tas-sit
  nl: webanalyse, webstatistieken, bezoekersstatistieken, webanalytics
  pl: analityka internetowa, statystyki odwiedzin, statystyki strony, analityka stron
  pt: análise web, estatísticas do site
  ro: analiză web, statistici site
  sk: webová analytika, štatistiky webu
  sl: spletna analitika, statistika obiska
  sv: webbanalys, webbstatistik, besöksstatistik
  see: data analysis, website visits, Google Analytics, Matomo, cookie, page views
  see da: webtrafik
  see hu: látogatottság, látogatószám weboldalon
  see nl: bezoekcijfers
  broader: data analysis

Google Analytics:
  bg: Google Analytics
  cs: Google Analytics
  da: Google Analytics
  de: Google Analytics
  el: Google Analytics
  en: Google Analytics
  es: Google Analytics
  et: Google Analytics
  fi: Google Analytics
  fr: Google Analytics
  ga: Google Analytics
  hr: Google Analytics
  hu: Google Analytics
  it: Google Analytics
  lt: Google Analytics
  lv: Google Analytics
  mt: Google Analytics
  nl: Google Analytics
  pl: Google Analytics
  pt: Google Analytics
  ro: Google Analytics
  sk: Google Analytics
  sl: Google Analytics
  sv: Google Analytics
  see: web analytics, website visits, Matomo, page views
  broader: web analytics

Matomo:
  bg: Matomo
  cs: Matomo
  da: Matomo
  de: Matomo
  el: Matomo
  en: Matomo
  es: Matomo
  et: Matomo
  fi: Matomo
  fr: Matomo
  ga: Matomo
  hr: Matomo
  hu: Matomo
  it: Matomo
  lt: Matomo
  lv: Matomo
  mt: Matomo
  nl: Matomo
  pl: Matomo
  pt: Matomo
  ro: Matomo
  sk: Matomo
  sl: Matomo
  sv: Matomo
  see: web analytics, Google Analytics, website visits, page views
  broader: web analytics

media monitoring:
  bg: медиен мониторинг
  cs: monitoring médií
  da: medieovervågning
  de: Medienbeobachtung
  el: παρακολούθηση μέσων ενημέρωσης, αποδελτίωση, media monitoring
  en: media monitoring
  es: seguimiento de medios
  et: meediamonitooring, meediaseire
  fi: mediaseuranta
  fr: veille médiatique, surveillance des médias, veille média
  ga: monatóireacht meán
  hr: praćenje medija
  hu: médiafigyelés, sajtófigyelés
  it: monitoraggio dei media, monitoraggio stampa
  lt: žiniasklaidos stebėsena, žiniasklaidos monitoringas
  lv: mediju monitorings
  mt: monitoraġġ tal-midja
  nl: mediamonitoring, mediaberichten volgen
  pl: monitoring mediów, monitoring internetu
  pt: monitorização dos media, clipping, monitoramento de mídia
  ro: monitorizarea presei, monitorizare media
  sk: monitoring médií
  sl: spremljanje medijev, kliping
  sv: mediebevakning, omvärldsbevakning
  see: text mining, sentiment analysis, social media monitoring, press review
  see da: medieanalyse
  see de: Medienanalyse
  see es: reputación online, clipping
  see fr: veille, e-réputation
  see it: reputazione online
  see pt: reputação online
  see sv: medieanalys

social media monitoring:
  bg: мониторинг на социални мрежи
  cs: monitoring sociálních sítí
  da: overvågning af sociale medier
  de: Social-Media-Monitoring
  el: παρακολούθηση κοινωνικών δικτύων
  en: social media monitoring, social listening
  es: monitorización de redes sociales
  et: sotsiaalmeedia monitooring
  fi: some-seuranta
  fr: veille des réseaux sociaux
  ga: monatóireacht meán sóisialta
  hr: praćenje društvenih mreža
  hu: közösségimédia-figyelés
  it: monitoraggio dei social media
  lt: socialinių tinklų stebėsena
  lv: sociālo mediju monitorings
  mt: monitoraġġ tal-midja soċjali
  nl: socialemediamonitoring
  pl: monitoring mediów społecznościowych
  pt: monitorização de redes sociais
  ro: monitorizare social media
  sk: monitoring sociálnych sietí
  sl: spremljanje družbenih omrežij
  sv: bevakning av sociala medier
  see: media monitoring, social media, press review
  broader: media monitoring

press review:
  bg: преглед на печата
  cs: přehled tisku
  da: presseklip
  de: Pressespiegel
  el: επισκόπηση τύπου
  en: press clippings, press review
  es: resumen de prensa
  et: pressiülevaade
  fi: mediakatsaus, mediakatsauksen
  fr: revue de presse
  ga: gearrthóga nuachtáin
  hr: pregled tiska
  hu: sajtószemle
  it: rassegna stampa
  lt: spaudos apžvalga
  lv: preses apskats
  mt: rassenja tal-istampa
  nl: knipselkrant
  pl: przegląd prasy
  pt: revista de imprensa
  ro: revista presei, revistă de presă
  sk: prehľad tlače
  sl: pregled tiska
  sv: pressklipp
  see: media monitoring, news, social media monitoring
  broader: media monitoring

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
  bg: разпознаване на жестове
  cs: rozpoznávání gest
  da: gestusgenkendelse
  de: Gestenerkennung
  el: αναγνώριση χειρονομιών
  en: gesture recognition
  es: reconocimiento de gestos
  et: viipetuvastus, žestituvastus
  fi: eleentunnistus, eleentunnistuksen
  fr: reconnaissance gestuelle, reconnaissance de gestes
  ga: aithint gothaí
  hr: prepoznavanje gesta
  hu: gesztusfelismerés
  it: riconoscimento dei gesti
  lt: gestų atpažinimas
  lv: žestu atpazīšana
  mt: rikonoxximent tal-ġesti
  nl: gebarenherkenning
  pl: rozpoznawanie gestów
  pt: reconhecimento de gestos
  ro: recunoașterea gesturilor
  sk: rozpoznávanie gest
  sl: prepoznavanje kretenj
  sv: gestigenkänning
  see: computer vision, motion capture
  see bg: анализ на движението
  see da: bevægelsesgenkendelse
  see de: Bewegungserkennung
  see en: pose estimation
  see et: liikumistuvastus
  see hu: mozgásfelismerés
  see lt: judesio atpažinimas
  see lv: kustību atpazīšana
  see nl: bewegingsherkenning
  see sv: rörelseigenkänning
  broader: computer vision

motion capture:
  bg: заснемане на движение
  cs: snímání pohybu
  da: motion capture
  de: Motion Capture
  el: καταγραφή κίνησης
  en: motion capture
  es: captura de movimiento
  et: liikumishõive
  fi: liikkeenkaappaus, liikkeenkaappauksen
  fr: capture de mouvement
  ga: gabháil gluaisne
  hr: snimanje pokreta
  hu: mozgásrögzítés
  it: cattura del movimento
  lt: judesio fiksavimas
  lv: kustību tveršana
  mt: motion capture
  nl: motion capture
  pl: przechwytywanie ruchu
  pt: captura de movimento
  ro: captarea mișcării
  sk: snímanie pohybu
  sl: zajem gibanja
  sv: motion capture
  see: gesture recognition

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
  bg: почистване на данни
  cs: čištění dat, vyčistit data
  da: datarensning, datavask, rense data, datavaskning
  de: Datenbereinigung, Daten bereinigen, Datenpflege
  el: καθαρισμός δεδομένων, εκκαθάριση δεδομένων
  en: data cleaning, data cleansing
  es: limpieza de datos, depuración de datos, limpiar datos, data cleaning
  et: andmete puhastamine, andmete puhastamise
  fi: datan puhdistus, datan siivous
  fr: nettoyage de données, redressement de données, nettoyer des données, data cleaning, fiabilisation des données
  ga: glanadh sonraí
  hr: čišćenje podataka
  hu: adattisztítás, adatok tisztítása
  it: pulizia dei dati, bonifica dei dati, data cleaning, pulire i dati
  lt: duomenų valymas
  lv: datu tīrīšana
  mt: tindif tad-data
  nl: dataopschoning, opschonen van gegevens, data opschonen, data cleaning, gegevens opschonen
  pl: czyszczenie danych, poprawianie danych
  pt: limpeza de dados, limpar dados, data cleaning
  ro: curățarea datelor
  sk: čistenie dát, čistenie údajov
  sl: čiščenje podatkov
  sv: datatvätt, datarensning, tvätta data, rensa data, data cleaning
  see: data quality, data processing, data preparation, data enrichment
  broader: data preparation
  see de: Dublettenprüfung

data preparation:
  bg: подготовка на данни
  cs: příprava dat
  da: dataforberedelse
  de: Datenaufbereitung
  el: προετοιμασία δεδομένων
  en: data preparation, data wrangling
  es: preparación de datos
  et: andmete ettevalmistamine, andmete ettevalmistamise
  fi: datan esikäsittely
  fr: préparation de données
  ga: ullmhú sonraí
  hr: priprema podataka
  hu: adat-előkészítés
  it: preparazione dei dati
  lt: duomenų parengimas
  lv: datu sagatavošana
  mt: tħejjija tad-data
  nl: datavoorbereiding
  pl: przygotowanie danych
  pt: preparação de dados
  ro: pregătirea datelor
  sk: príprava dát
  sl: priprava podatkov
  sv: dataförberedelse
  see: data cleaning, data processing
  broader: data processing

data enrichment:
  bg: обогатяване на данни
  cs: obohacování dat
  da: databerigelse
  de: Datenanreicherung
  el: εμπλουτισμός δεδομένων
  en: data enrichment
  es: enriquecimiento de datos
  et: andmete rikastamine, andmete rikastamise
  fi: datan rikastaminen
  fr: enrichissement de données, données enrichies
  ga: saibhriú sonraí
  hr: obogaćivanje podataka
  hu: adatgazdagítás
  it: arricchimento dei dati
  lt: duomenų papildymas
  lv: datu bagātināšana
  mt: arrikkiment tad-data
  nl: dataverrijking, gegevensverrijking
  pl: wzbogacanie danych
  pt: enriquecimento de dados
  ro: îmbogățirea datelor
  sk: obohacovanie dát, obohacovanie údajov
  sl: obogatitev podatkov, bogatenje podatkov
  sv: databerikning
  see: data cleaning, data processing, record linkage
  broader: data preparation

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
  broader: data analysis

photo:
  bg: снимка, фотография, фото
  cs: fotografie, snímek, fotka, foto, snímku
  da: foto, fotografi
  de: Foto, Fotografie, Fotos, Aufnahmen
  el: φωτογραφία, φωτογραφίες
  en: photo, photograph
  es: fotografía, foto
  et: foto, fotograafiline, fotograafilise
  fi: valokuva
  fr: photo, photographie, photos, photographies, cliché
  ga: grianghraf, grianghraif
  hr: fotografija, foto, fotke
  hu: fénykép, fotó, fényképezni
  it: foto, fotografia, fotografie, fotografiche, scatto
  lt: nuotrauka, fotografija
  lv: fotoattēls, fotogrāfija, foto
  mt: ritratt, foto
  nl: foto
  pl: zdjęcie, fotografia, fotka, fotek
  pt: fotografia, foto, fotografias, fotográfico
  ro: fotografie, poză, foto, fotografii
  sk: fotografia, snímka, fotka, foto, snímok, fotografií
  sl: fotografija, foto, posnetek
  sv: foto, fotografi, fotografera
  see: image processing, video, picture, photo archive
  broader: picture

picture:
  bg: изображение, картинка, изображения
  cs: obrázek, obrázky
  da: billede
  de: Bild, Bilder
  el: εικόνα
  en: image, picture, pics
  es: imagen, imágenes
  et: pilt, pildid
  fi: kuva
  fr: image
  ga: íomhá, pictiúr, íomhánna, pictiúir
  hr: ?slika
  hu: kép
  it: immagine
  lt: vaizdas, paveikslėlis
  lv: attēls, bilde, bilžu
  mt: stampa, immaġni
  nl: afbeelding, beeld, beeldmateriaal, plaatjes, plaatje
  pl: obraz, obrazek, obrazka
  pt: imagem, imagens
  ro: imagine
  sk: obrázok
  sl: slika
  sv: bild
  see: photo, image file, illustration, photo archive

video:
  bg: видео, видеозапис, видеоклип, клип
  cs: video, videozáznam, klip
  da: video, videoklip, videooptagelse
  de: Video, Videoaufnahme, Videoclip, Videos, Filmaufnahmen
  el: βίντεο, βιντεοσκόπηση, βίντεο κλιπ, video
  en: video, video recording, footage, clip
  es: video, grabación de vídeo, grabar vídeo
  et: video, videosalvestis, videosalvestised
  fi: video, videotallenne, videokuva, videotallenteen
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
  see: video analysis, photo, film

audio:
  bg: звук, аудио, звукозапис, аудиозапис, запис на звук
  cs: zvuk, zvuková nahrávka, audio, nahrávka, zvukový záznam, zvukových nahrávek, nahrávek
  da: lyd, lydoptagelse, lydklip, optagelse af lyd
  de: Audio, Tonaufnahme, Klang, Tonaufzeichnung, ?Ton
  el: ήχος, ηχογράφηση, ηχητικό, μαγνητοφώνηση
  en: audio, sound, sound recording, voice recording, ?recording
  es: audio, sonido, grabación de voz, grabación de audio, sonoro
  et: heli, helisalvestis, audio, salvestis, helisalvestised
  fi: ääni, äänite, äänitallenne, äänitys, äänet, äänitallenteen, äänityksen
  fr: audio, ?son, enregistrement sonore, enregistrement audio
  ga: fuaim, fuaimthaifeadadh, closábhar, taifeadadh fuaime
  hr: zvuk, zvučni zapis, audiozapis, snimanje zvuka, audio
  hu: hang, hangfelvétel, hanganyag, hangrögzítés
  it: audio, suono, registrazione audio
  lt: garsas, garso įrašas, audio
  lv: skaņa, skaņas ieraksts, audio, audioieraksts
  mt: awdjo, ħoss, reġistrazzjoni awdjo, recording
  nl: geluid, audio, geluidsopname, geluidsfragment
  pl: dźwięk, nagranie dźwiękowe, audio, nagrywanie dźwięku
  pt: áudio, ?som, gravação de voz, gravação de som, sonoro
  ro: audio, sunet, înregistrare audio
  sk: zvuk, zvuková nahrávka, audio, nahrávka, zvukový záznam, zvukových nahrávok, nahrávok
  sl: zvok, zvočni posnetek, avdio, avdio posnetek, snemanje zvoka, audio
  sv: ljud, ljudinspelning, ljudupptagning, inspelning
  see: speech recognition, video, audio file
  see es: grabadora
  see fr: enregistreur
  see pt: gravador
  see ro: reportofon

coding assistant:
  bg: асистент за програмиране
  cs: asistent pro programování
  da: kodeassistent, AI-kodning
  de: Programmierassistent, KI-Programmierhilfe, Code-Assistent
  el: βοηθός προγραμματισμού
  en: coding assistant, AI coding, AI for programming
  es: asistente de programación, IA para programar
  et: programmeerimisabiline, programmeerimisabilise
  fi: koodausavustaja, koodiavustaja
  fr: assistant de programmation, copilote de code, IA pour coder
  ga: cúntóir ríomhchláraithe
  hr: asistent za programiranje
  hu: programozási asszisztens
  it: assistente di programmazione
  lt: programavimo asistentas
  lv: programmēšanas asistents
  mt: assistent tal-ipprogrammar
  nl: programmeerassistent, codeassistent, AI-codehulp
  pl: asystent programowania, AI dla programistów
  pt: assistente de programação, IA para programar
  ro: asistent de programare
  sk: asistent programovania
  sl: pomočnik za programiranje
  sv: kodassistent, AI-kodning
  see: generative AI, AI agent, GitHub Copilot, code generation, Copilot
  broader: AI tool

GitHub Copilot:
  bg: GitHub Copilot
  cs: GitHub Copilot
  da: GitHub Copilot
  de: GitHub Copilot
  el: GitHub Copilot
  en: GitHub Copilot
  es: GitHub Copilot
  et: GitHub Copilot
  fi: GitHub Copilot
  fr: GitHub Copilot
  ga: GitHub Copilot
  hr: GitHub Copilot
  hu: GitHub Copilot
  it: GitHub Copilot
  lt: GitHub Copilot
  lv: GitHub Copilot
  mt: GitHub Copilot
  nl: GitHub Copilot
  pl: GitHub Copilot
  pt: GitHub Copilot
  ro: GitHub Copilot
  sk: GitHub Copilot
  sl: GitHub Copilot
  sv: GitHub Copilot
  see: coding assistant, Copilot, code generation
  broader: coding assistant

code generation:
  bg: генериране на код
  cs: generování kódu
  da: kodegenerering
  de: Codegenerierung
  el: παραγωγή κώδικα
  en: code generation
  es: generación de código
  et: koodi genereerimine
  fi: koodin generointi
  fr: génération de code
  ga: giniúint cóid
  hr: generiranje koda
  hu: kódgenerálás
  it: generazione di codice
  lt: kodo generavimas
  lv: koda ģenerēšana
  mt: ġenerazzjoni tal-kodiċi
  nl: codegeneratie
  pl: generowanie kodu
  pt: geração de código
  ro: generare de cod
  sk: generovanie kódu
  sl: generiranje kode
  sv: kodgenerering
  see: coding assistant, programming, Copilot, GitHub Copilot

MLOps:
  bg: MLOps
  cs: MLOps
  da: MLOps, modeldrift
  de: MLOps, Modellbetrieb
  el: MLOps, διαχείριση μοντέλων
  en: MLOps, model management
  es: MLOps
  et: MLOps, mudelite haldus
  fi: MLOps, mallien hallinta
  fr: MLOps, gestion de modèles
  ga: MLOps, bainistíocht samhlacha
  hr: MLOps, upravljanje modelima
  hu: MLOps, modellkezelés
  it: MLOps, gestione dei modelli
  lt: MLOps, modelių valdymas
  lv: MLOps, modeļu pārvaldība
  mt: MLOps, ġestjoni tal-mudelli
  nl: MLOps, modelbeheer
  pl: MLOps, zarządzanie modelami
  pt: MLOps, gestão de modelos
  ro: MLOps, gestionarea modelelor
  sk: MLOps
  sl: MLOps, upravljanje modelov
  sv: MLOps, modellhantering, modelldrift
  see: AI model, machine learning, inference, AI platform
  see en: model registry

prompt:
  bg: промпт, подкана
  cs: prompt, zadání pro AI
  da: prompt
  de: Prompt
  el: προτροπή, prompt, prompts
  en: ?prompt
  es: instrucción para IA, prompt, prompts
  et: viip, prompt
  fi: kehote
  fr: invite, requête d'IA, prompt
  ga: leid
  hr: upit za umjetnu inteligenciju, prompt
  hu: prompt
  it: prompt, istruzione per l'IA
  lt: užklausa dirbtiniam intelektui, raginimas
  lv: uzvedne
  mt: prompt
  nl: prompt
  pl: prompt, polecenie dla AI
  pt: prompt, prompts, comando para IA
  ro: prompt, prompturi
  sk: prompt
  sl: poziv, prompt
  sv: prompt
  see: language model, generative AI, prompt engineering
  see de: Eingabeaufforderung

prompt engineering:
  bg: prompt engineering
  cs: promptování
  da: promptdesign
  de: Prompting, Prompt Engineering
  el: μηχανική προτροπών
  en: prompt engineering, prompting
  es: ingeniería de instrucciones, prompt engineering
  et: viibakujundus
  fi: kehotesuunnittelu
  fr: rédactique, prompt engineering
  ga: innealtóireacht leideanna
  hr: prompt engineering
  hu: promptolás
  it: prompt engineering
  lt: prompt engineering
  lv: uzvedņu veidošana
  mt: inġinerija tal-prompts
  nl: promptontwerp, prompts schrijven, prompt engineering
  pl: inżynieria promptów
  pt: engenharia de prompts
  ro: ingineria prompturilor, prompt engineering
  sk: promptovanie
  sl: pozivno inženirstvo
  sv: promptdesign, promptteknik
  see: prompt, language model

AI literacy:
  bg: грамотност в областта на ИИ
  cs: gramotnost v oblasti AI
  da: AI-færdigheder
  de: KI-Kompetenz
  el: γραμματισμός στην τεχνητή νοημοσύνη
  en: AI literacy, AI skills
  es: alfabetización en IA
  et: tehisintellektipädevus
  fi: tekoälylukutaito, tekoälylukutaidon
  fr: maîtrise de l'IA, acculturation à l'IA
  ga: litearthacht intleachta saorga
  hr: pismenost u području umjetne inteligencije
  hu: MI-jártasság
  it: alfabetizzazione in materia di IA
  lt: dirbtinio intelekto raštingumas
  lv: MI pratība
  mt: litteriżmu fl-IA
  nl: AI-geletterdheid
  pl: kompetencje w zakresie AI
  pt: literacia em IA
  ro: alfabetizare în domeniul IA
  sk: gramotnosť v oblasti AI
  sl: pismenost na področju umetne inteligence
  sv: AI-kunnighet
  see: artificial intelligence, AI regulation, AI course

AI course:
  bg: обучение по изкуствен интелект, курс по AI
  cs: školení AI, kurz AI
  da: AI-kursus
  de: KI-Schulung, KI-Weiterbildung, KI-Kurs
  el: εκπαίδευση στην τεχνητή νοημοσύνη
  en: AI course, AI training course, learn AI
  es: formación en IA, curso de IA, curso de inteligencia artificial, aprender IA
  et: tehisintellekti koolitus
  fi: tekoälykoulutus, tekoälykoulutuksen
  fr: formation à l'IA, apprendre l'IA
  ga: cúrsa intleachta saorga
  hr: tečaj umjetne inteligencije, AI tečaj
  hu: MI-képzés
  it: formazione sull'IA, corso intelligenza artificiale
  lt: DI mokymai
  lv: mākslīgā intelekta apmācība
  mt: taħriġ fl-IA
  nl: AI-cursus
  pl: szkolenie AI, kurs AI
  pt: formação em IA, curso de IA, curso de inteligência artificial, aprender IA
  ro: cursuri de IA, curs IA, curs de inteligență artificială
  sk: školenie AI, kurz AI
  sl: usposabljanje za umetno inteligenco, tečaj umetne inteligence, AI delavnica
  sv: AI-utbildning, AI-kurs
  see: AI literacy, course
  broader: course

AI benchmark:
  bg: оценка на модели
  cs: hodnocení modelů
  da: modelevaluering
  de: Modellbewertung
  el: αξιολόγηση μοντέλων
  en: AI benchmark, model evaluation
  es: evaluación de modelos
  et: mudelite hindamine, mudelite hindamise
  fi: mallien arviointi
  fr: évaluation de modèles, comparaison de modèles
  ga: meastóireacht samhlacha
  hr: vrednovanje modela
  hu: modellértékelés
  it: valutazione dei modelli, confronto modelli IA
  lt: modelių vertinimas
  lv: modeļu novērtēšana
  mt: evalwazzjoni tal-mudelli
  nl: modelevaluatie
  pl: ewaluacja modeli
  pt: avaliação de modelos
  ro: evaluarea modelelor
  sk: hodnotenie modelov
  sl: vrednotenje modelov
  sv: modellutvärdering
  see: AI model, performance test, benchmark
  see en: leaderboard
  broader: benchmark

benchmark:
  bg: сравнителен тест
  cs: srovnávací test
  da: benchmark
  de: Benchmark, Vergleichstest
  el: συγκριτική αξιολόγηση, benchmark
  en: benchmark
  es: evaluación comparativa, benchmark
  et: võrdlustest, benchmark, võrdlustesti
  fi: vertailutesti
  fr: banc d'essai, évaluation comparative, benchmark
  ga: tagarmharc
  hr: usporedno ispitivanje
  hu: teljesítményteszt, benchmark, teljesítménytesztek
  it: valutazione comparativa, benchmark
  lt: lyginamasis vertinimas, benchmark
  lv: salīdzinošā novērtēšana, etalontests, benchmark
  mt: valutazzjoni komparattiva
  nl: benchmark, vergelijkende test
  pl: test porównawczy, benchmark
  pt: avaliação comparativa, benchmark
  ro: evaluare comparativă
  sk: porovnávací test
  sl: primerjalni test
  sv: prestandatest, jämförande test, benchmark
  see: AI benchmark, performance test

data notebook:
  bg: интерактивен бележник
  cs: interaktivní notebook
  da: interaktiv notesbog
  de: Analyse-Notebook, interaktives Notizbuch
  el: διαδραστικό σημειωματάριο, notebook
  en: data notebook
  es: cuaderno interactivo, ?notebook, cuaderno de datos
  et: interaktiivne märkmik
  fi: muistikirjaympäristö
  fr: carnet interactif, notebook
  ga: leabhar nótaí idirghníomhach
  hr: interaktivna bilježnica
  hu: interaktív jegyzetfüzet
  it: taccuino interattivo, notebook dati
  lt: interaktyvioji užrašinė
  lv: interaktīvā piezīmju grāmatiņa
  mt: notebook interattiv
  nl: interactief notitieboek
  pl: notatnik interaktywny
  pt: caderno interativo, notebook de dados
  ro: caiet interactiv
  sk: interaktívny zápisník
  sl: interaktivni zvezek
  sv: interaktiv anteckningsbok
  see: data science, data analysis, Jupyter
  see en: analysis environment

Jupyter:
  bg: Jupyter
  cs: Jupyter
  da: Jupyter
  de: Jupyter, Jupyter Notebook
  el: Jupyter
  en: Jupyter, Jupyter notebook
  es: Jupyter
  et: Jupyter
  fi: Jupyter
  fr: Jupyter, notebook Jupyter
  ga: Jupyter
  hr: Jupyter
  hu: Jupyter
  it: Jupyter, notebook Jupyter
  lt: Jupyter
  lv: Jupyter
  mt: Jupyter
  nl: Jupyter
  pl: Jupyter
  pt: Jupyter, notebook Jupyter
  ro: Jupyter, notebook Jupyter
  sk: Jupyter
  sl: Jupyter
  sv: Jupyter
  see: data notebook, data science
  broader: data notebook

translation memory:
  bg: преводна памет
  cs: překladová paměť
  da: oversættelseshukommelse
  de: Übersetzungsspeicher, Translation Memory
  el: μεταφραστική μνήμη
  en: translation memory, translation memories
  es: memoria de traducción, memorias de traducción
  et: tõlkemälu
  fi: käännösmuisti
  fr: mémoire de traduction, mémoires de traduction
  ga: cuimhne aistriúcháin
  hr: prijevodna memorija
  hu: fordítómemória, fordítási memória, fordítómemóriák
  it: memoria di traduzione, memorie di traduzione
  lt: vertimo atmintis, vertimų atmintis, vertimo atminčių
  lv: tulkošanas atmiņa
  mt: memorja tat-traduzzjoni
  nl: vertaalgeheugen
  pl: pamięć tłumaczeniowa, TM
  pt: memória de tradução, memórias de tradução
  ro: memorie de traducere
  sk: prekladová pamäť
  sl: pomnilnik prevodov, prevajalski spomin
  sv: översättningsminne
  see: translation, text corpus
  see bg: CAT инструмент
  see cs: CAT nástroj
  see en: TMX
  see hr: CAT alat
  see pl: CAT
  see sk: CAT nástroj
  see sl: CAT orodje

sign language:
  bg: жестов език, жестомимичен език
  cs: znakový jazyk, znaková řeč, znakovka
  da: tegnsprog
  de: Gebärdensprache
  el: νοηματική γλώσσα
  en: sign language
  es: lengua de signos, lenguaje de signos, lengua de señas
  et: viipekeel, viipekeeled
  fi: viittomakieli
  fr: langue des signes, langage des signes
  ga: teanga chomharthaíochta
  hr: znakovni jezik
  hu: jelnyelv, jelbeszéd
  it: lingua dei segni, linguaggio dei segni
  lt: gestų kalba
  lv: zīmju valoda
  mt: lingwa tas-sinjali
  nl: gebarentaal
  pl: język migowy, migać
  pt: língua gestual, língua de sinais
  ro: limbajul semnelor, limbaj mimico-gestual
  sk: posunkový jazyk, posunková reč
  sl: znakovni jezik
  sv: teckenspråk
  see: translation, accessibility, interpreting, sign language interpreter
  see bg: преводач на жестомимичен
  see de: DGS
  see en: BSL
  see es: LSE
  see fr: LSF
  see it: LIS
  see pl: PJM
  see pt: LGP, Libras
  see ro: interpret mimico-gestual
  see sl: gluhi jezik

plain language:
  bg: лесен език, опростен език
  cs: srozumitelný jazyk, srozumitelně, jednoduchá čeština
  da: klart sprog
  de: einfache Sprache
  el: απλή γλώσσα
  en: plain language, plain English, simple language
  es: lenguaje claro, lenguaje sencillo, lenguaje llano
  et: selge keel
  fi: selkeä kieli
  fr: langage clair, langage simple
  ga: gnáthchaint, teanga shoiléir
  hr: jednostavan jezik, razumljiv jezik
  hu: közérthető nyelv
  it: linguaggio semplice, linguaggio chiaro
  lt: paprasta kalba
  lv: vienkārša valoda
  mt: lingwaġġ ċar, lingwaġġ sempliċi
  nl: duidelijke taal, eenvoudige taal, klare taal, begrijpelijke taal
  pl: prosty język, prosta polszczyzna
  pt: linguagem clara, linguagem simples
  ro: limbaj clar, limbaj simplu
  sk: zrozumiteľný jazyk, jednoduchá slovenčina
  sl: preprost jezik, enostavno besedilo, razumljiv jezik
  sv: klarspråk
  see: accessibility, spell checking, easy read
  see en: readability
  see nl: B1-taalniveau

easy read:
  bg: лесен за четене текст
  cs: snadné čtení
  da: letlæst
  de: Leichte Sprache
  el: κείμενο εύκολο στην ανάγνωση, εύκολη ανάγνωση
  en: easy read, easy language
  es: lectura fácil
  et: lihtne keel
  fi: selkokieli
  fr: facile à lire, FALC
  ga: téacs soléite
  hr: lako čitljiv tekst
  hu: könnyen érthető kommunikáció
  it: lettura facile, easy to read
  lt: lengvai suprantama kalba, lengvai skaitomas tekstas
  lv: vieglā valoda
  mt: faċli biex taqra
  nl: makkelijk lezen
  pl: tekst łatwy do czytania, tekst łatwy, ETR
  pt: leitura fácil, linguagem fácil
  ro: limbaj ușor de înțeles
  sk: ľahko čitateľný text
  sl: lahko branje
  sv: lättläst, lätt svenska
  see: plain language, accessibility
  broader: plain language

keyword extraction:
  bg: извличане на ключови думи
  cs: extrakce klíčových slov
  da: nøgleordsudtræk
  de: Schlagwortextraktion
  el: εξαγωγή λέξεων-κλειδιών
  en: keyword extraction
  es: extracción de palabras clave
  et: märksõnade leidmine, märksõnade leidmise
  fi: avainsanojen poiminta
  fr: extraction de mots-clés
  ga: asbhaint eochairfhocal
  hr: izdvajanje ključnih riječi
  hu: kulcsszókinyerés
  it: estrazione di parole chiave
  lt: raktažodžių išskyrimas
  lv: atslēgvārdu izgūšana
  mt: estrazzjoni ta' kliem ewlieni
  nl: trefwoordextractie
  pl: ekstrakcja słów kluczowych
  pt: extração de palavras-chave
  ro: extragerea cuvintelor-cheie
  sk: extrakcia kľúčových slov
  sl: luščenje ključnih besed
  sv: nyckelordsextraktion
  see: text mining, data classification, subject indexing
  see el: λέξεις-κλειδιά
  see en: topic modelling
  see es: palabras clave
  see fr: mot-clé
  see it: parole chiave
  see pt: palavra-chave
  see ro: cuvinte-cheie, cuvânt cheie
  broader: text mining

subject indexing:
  bg: автоматично индексиране
  cs: automatické indexování
  da: emneordsindeksering
  de: Verschlagwortung, automatische Indexierung
  el: ευρετηρίαση
  en: subject indexing, automatic tagging
  es: indización automática
  et: märksõnastamine, märksõnastamise
  fi: asiasanoitus, automaattinen sisällönkuvailu, asiasanoituksen
  fr: indexation automatique
  ga: innéacsú uathoibríoch
  hr: automatsko indeksiranje
  hu: tárgyszavazás
  it: indicizzazione automatica
  lt: automatinis indeksavimas
  lv: automātiskā indeksēšana
  mt: indiċizzazzjoni awtomatika
  nl: automatische indexering
  pl: automatyczne indeksowanie
  pt: indexação automática
  ro: indexare automată
  sk: automatické indexovanie
  sl: samodejno indeksiranje
  sv: ämnesordsindexering
  see: keyword extraction, metadata

question answering:
  bg: отговаряне на въпроси, въпроси и отговори
  cs: odpovídání na otázky, otázky a odpovědi
  da: spørgsmål og svar, spørgsmålsbesvarelse
  de: Fragebeantwortung, Fragen und Antworten
  el: απάντηση ερωτήσεων, ερωτήσεις και απαντήσεις
  en: question answering, questions and answers, Q&A
  es: preguntas y respuestas
  et: küsimustele vastamine
  fi: kysymyksiin vastaaminen, kysymykset ja vastaukset
  fr: questions-réponses, réponses aux questions
  ga: ceisteanna agus freagraí, ceist agus freagra
  hr: odgovaranje na pitanja, pitanja i odgovori
  hu: kérdésmegválaszolás, kérdések és válaszok
  it: domande e risposte
  lt: atsakymai į klausimus, klausimai ir atsakymai
  lv: atbildes uz jautājumiem, jautājumi un atbildes
  mt: mistoqsijiet u tweġibiet
  nl: vraag en antwoord
  pl: odpowiadanie na pytania, pytania i odpowiedzi
  pt: perguntas e respostas
  ro: întrebări și răspunsuri
  sk: odpovedanie na otázky, otázky a odpovede
  sl: odgovarjanje na vprašanja, vprašanja in odgovori
  sv: frågor och svar, automatiska svar, frågor svar
  see: chatbot, knowledge base, frequently asked questions

frequently asked questions:
  bg: FAQ, често задавани въпроси
  cs: FAQ, časté dotazy, časté otázky, častých otázek
  da: FAQ, ofte stillede spørgsmål
  de: FAQ, häufige Fragen
  el: συχνές ερωτήσεις, FAQ
  en: FAQ, frequently asked questions, common questions
  es: preguntas frecuentes, FAQ, dudas frecuentes
  et: korduvad küsimused, KKK, sagedased küsimused
  fi: usein kysytyt kysymykset, UKK, FAQ
  fr: foire aux questions, FAQ, questions fréquentes
  ga: ceisteanna coitianta
  hr: česta pitanja, FAQ
  hu: gyakori kérdések, GYIK, FAQ
  it: domande frequenti, FAQ, domande comuni
  lt: dažniausiai užduodami klausimai, DUK, D.U.K.
  lv: biežāk uzdotie jautājumi, BUJ
  mt: mistoqsijiet frekwenti, FAQ
  nl: veelgestelde vragen, FAQ, FAQ's
  pl: często zadawane pytania, FAQ
  pt: perguntas frequentes, FAQ, dúvidas frequentes
  ro: întrebări frecvente, FAQ, întrebări uzuale
  sk: často kladené otázky, FAQ, časté otázky, častých otázok
  sl: pogosta vprašanja, FAQ
  sv: vanliga frågor, FAQ
  see: question answering, technical support

hackathon:
  bg: хакатон
  cs: hackathon
  da: hackathon
  de: Hackathon
  el: χακαθόν, μαραθώνιος καινοτομίας, hackathon
  en: hackathon
  es: hackatón, hackathon
  et: häkaton
  fi: hackathon
  fr: hackathon
  ga: hacathón
  hr: hackathon, hakaton
  hu: hackathon
  it: hackathon, maratona di programmazione
  lt: hakatonas
  lv: hakatons
  mt: hackathon
  nl: hackathon
  pl: hackathon, hakaton, maraton programistyczny
  pt: hackathon, maratona de programação, hackathons
  ro: hackathon, hackatoane
  sk: hackathon
  sl: hekaton, hackathon
  sv: hackathon
  see: data science, open data, data challenge
  see cs: programátorská soutěž
  see da: innovationskonkurrence
  see de: Innovationswettbewerb
  see en: coding competition, innovation contest
  see es: concurso de innovación
  see fr: concours d'innovation
  see it: contest di innovazione
  see pt: concurso de inovação
  see ro: concurs de inovare
  see sk: programátorská súťaž
  see sl: tekmovanje programerjev
  see sv: innovationstävling

data challenge:
  bg: състезание с данни
  cs: datová soutěž
  da: datakonkurrence
  de: Datenwettbewerb
  el: διαγωνισμός δεδομένων
  en: data challenge, data competition
  es: concurso de datos, reto de datos
  et: andmevõistlus, andmevõistlused
  fi: datahaaste
  fr: défi de données, concours de données, datathon
  ga: dúshlán sonraí
  hr: podatkovni izazov
  hu: adatverseny
  it: sfida sui dati
  lt: duomenų konkursas
  lv: datu konkurss
  mt: sfida tad-data
  nl: datawedstrijd
  pl: konkurs danych
  pt: desafio de dados
  ro: concurs de date
  sk: dátová súťaž
  sl: podatkovni izziv
  sv: datatävling
  see: hackathon, open data

AI research:
  bg: изследвания в областта на изкуствения интелект
  cs: výzkum umělé inteligence
  da: AI-forskning
  de: KI-Forschung
  el: έρευνα τεχνητής νοημοσύνης
  en: AI research
  es: investigación en IA
  et: tehisintellekti uuringud
  fi: tekoälytutkimus, tekoälytutkimuksen
  fr: recherche en IA
  ga: taighde intleachta saorga
  hr: istraživanje umjetne inteligencije
  hu: MI-kutatás
  it: ricerca sull'IA
  lt: dirbtinio intelekto tyrimai
  lv: mākslīgā intelekta pētniecība
  mt: riċerka fl-IA
  nl: AI-onderzoek
  pl: badania nad AI
  pt: investigação em IA, pesquisa em IA
  ro: cercetare în IA
  sk: výskum umelej inteligencie
  sl: raziskave umetne inteligence
  sv: AI-forskning
  see: artificial intelligence, AI factory
  see bg: лаборатория за изкуствен интелект
  see cs: laboratoř umělé inteligence
  see da: AI-laboratorium, AI-laboratorier
  see de: KI-Labor
  see el: εργαστήριο τεχνητής νοημοσύνης
  see en: AI lab
  see es: laboratorio de IA
  see et: tehisintellekti labor
  see fi: tekoälylaboratorio
  see fr: laboratoire d'IA, labo IA
  see hu: MI-laboratórium
  see it: laboratorio di IA
  see nl: AI-lab
  see pl: laboratorium AI
  see pt: laboratório de IA, centro de IA
  see sk: AI laboratórium
  see sv: AI-labb
  broader: research

AI factory:
  bg: фабрика за изкуствен интелект
  cs: továrna na umělou inteligenci
  da: AI-fabrik
  de: KI-Fabrik
  el: εργοστάσιο τεχνητής νοημοσύνης
  en: AI factory
  es: fábrica de IA
  et: tehisintellektitehas
  fi: tekoälytehdas, tekoälytehtaan
  fr: usine d'IA
  ga: monarcha intleachta saorga
  hr: tvornica umjetne inteligencije
  hu: MI-gyár
  it: fabbrica di IA
  lt: dirbtinio intelekto gamykla
  lv: MI rūpnīca
  mt: fabbrika tal-IA
  nl: AI-fabriek
  pl: fabryka AI
  pt: fábrica de IA
  ro: fabrică de IA
  sk: továreň na umelú inteligenciu
  sl: tovarna umetne inteligence
  sv: AI-fabrik
  see: AI research, high-performance computing

text generation:
  bg: генериране на текст, генератор на текст
  cs: generování textu, generátor textu
  da: tekstgenerering, AI-tekster
  de: Textgenerierung, KI-Texte, Textgenerator
  el: παραγωγή κειμένου, δημιουργία κειμένου
  en: text generation, content generation, AI writing
  es: generación de texto, generador de textos, redacción automática
  et: tekstiloome, teksti genereerimine
  fi: tekstin tuottaminen, tekstigeneraattori
  fr: génération de texte, rédaction automatique
  ga: giniúint téacs
  hr: generiranje teksta, generator teksta
  hu: szöveggenerálás
  it: generazione di testo
  lt: teksto generavimas
  lv: teksta ģenerēšana
  mt: ġenerazzjoni tat-test
  nl: tekstgeneratie, AI-teksten
  pl: generowanie tekstu, generator tekstu
  pt: geração de texto, gerador de texto, redação automática
  ro: generare de text, scriere automată
  sk: generovanie textu, generátor textu
  sl: ustvarjanje besedil, generiranje besedila, generator besedila
  sv: textgenerering, AI-texter
  see: generative AI, language model, writing assistant, copywriting
  broader: generative AI
  see bg: писане на текстове, копирайтинг
  see cs: psaní textů
  see da: skrive tekster
  see de: Texte schreiben, Texte erstellen
  see el: συγγραφή κειμένων
  see es: escribir textos
  see et: teksti kirjutamine
  see fr: rédiger un texte
  see hr: pisanje tekstova
  see hu: szövegírás, szövegíró
  see it: scrivere testi
  see nl: teksten schrijven
  see pl: pisanie tekstów
  see pt: escrever textos
  see sk: písanie textov
  see sl: pisanje besedil
  see sv: skriva texter

writing assistant:
  bg: асистент за писане
  cs: asistent psaní
  da: skriveassistent
  de: Schreibassistent
  el: βοηθός συγγραφής
  en: writing assistant
  es: asistente de escritura
  et: kirjutamisassistent
  fi: kirjoitusavustaja
  fr: assistant de rédaction
  ga: cúntóir scríbhneoireachta
  hr: pomoćnik za pisanje
  hu: írássegéd, írássegédek
  it: assistente di scrittura
  lt: rašymo asistentas
  lv: rakstīšanas palīgs
  mt: assistent tal-kitba
  nl: schrijfhulp
  pl: asystent pisania
  pt: assistente de escrita
  ro: asistent de scriere
  sk: asistent písania
  sl: pomočnik za pisanje
  sv: skrivassistent
  see: text generation, spell checking

plagiarism detection:
  bg: проверка за плагиатство
  cs: odhalování plagiátů, kontrola plagiátů
  da: plagiatkontrol
  de: Plagiatsprüfung, Plagiatserkennung, Plagiatscheck
  el: έλεγχος λογοκλοπής
  en: plagiarism detection, plagiarism checker, plagiarism check, copy check
  es: detección de plagio, antiplagio, detector de plagio
  et: plagiaadituvastus
  fi: plagiaatintunnistus, plagiaatintunnistuksen
  fr: détection de plagiat, logiciel anti-plagiat, anti-plagiat, détecteur de plagiat, antiplagiat
  ga: brath bradaíola
  hr: otkrivanje plagijata, provjera izvornosti
  hu: plágiumkeresés
  it: rilevamento del plagio, antiplagio, controllo plagio
  lt: plagiato patikra
  lv: plaģiāta pārbaude
  mt: sejbien tal-plaġjariżmu
  nl: plagiaatcontrole, plagiaatdetectie, plagiaatscanner
  pl: wykrywanie plagiatów, program antyplagiatowy, antyplagiat
  pt: deteção de plágio, detetor de plágio, antiplágio, detecção de plágio
  ro: detectarea plagiatului, antiplagiat, verificare plagiat, verificare antiplagiat
  sk: odhaľovanie plagiátov, kontrola originality
  sl: odkrivanje plagiatov, preverjanje podobnosti
  sv: plagiatkontroll
  see: copyright, text mining, plagiarism

demand forecast:
  bg: прогноза за търсенето
  cs: předpověď poptávky, prognóza poptávky
  da: efterspørgselsprognose
  de: Nachfrageprognose, Bedarfsprognose
  el: πρόβλεψη ζήτησης
  en: demand forecast, demand forecasting
  es: previsión de la demanda, prever la demanda
  et: nõudluse prognoos
  fi: kysyntäennuste
  fr: prévision de la demande
  ga: réamhaisnéis éilimh
  hr: predviđanje potražnje
  hu: kereslet-előrejelzés
  it: previsione della domanda
  lt: paklausos prognozė
  lv: pieprasījuma prognoze
  mt: previżjoni tad-domanda
  nl: vraagvoorspelling
  pl: prognoza popytu
  pt: previsão da procura, previsão da demanda
  ro: previziunea cererii
  sk: prognóza dopytu, predpoveď dopytu
  sl: napoved povpraševanja
  sv: efterfrågeprognos
  see: prediction, sales, sales forecast
  broader: prediction

sales forecast:
  bg: прогноза за продажбите
  cs: prognóza prodeje
  da: salgsprognose
  de: Absatzprognose
  el: πρόβλεψη πωλήσεων
  en: sales forecast
  es: previsión de ventas, pronóstico de ventas
  et: müügiprognoos
  fi: myyntiennuste
  fr: prévision des ventes
  ga: réamhaisnéis díolachán
  hr: prognoza prodaje
  hu: értékesítési előrejelzés
  it: previsione delle vendite
  lt: pardavimų prognozė
  lv: pārdošanas prognoze
  mt: previżjoni tal-bejgħ
  nl: verkoopprognose
  pl: prognoza sprzedaży
  pt: previsão de vendas
  ro: prognoza vânzărilor
  sk: prognóza predaja
  sl: napoved prodaje
  sv: försäljningsprognos
  see: demand forecast, sales
  broader: prediction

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
  hr: usmeno prevođenje, tumač, simultano prevođenje, tumačenje, prevoditelj na konferenciji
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
  see hr: sudski tumač usmeno
