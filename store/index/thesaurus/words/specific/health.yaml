# Health and social care: narrow subjects of open data portals. See ../../compile.c.

outpatient clinic:
  de: Poliklinik, Ambulatorium
  en: outpatient clinic, polyclinic
  es: ambulatorio, policlínica, consultas externas, consultorios
  fr: polyclinique, consultations externes
  it: ambulatorio, poliambulatorio
  nl: polikliniek, polykliniek
  pl: poliklinika, ambulatorium, poradnie specjalistyczne
  see: health centre, medical appointment, outpatient
  broader: health centre
  see it: ambulatoriali

out-of-hours doctor:
  bg: дежурен лекар
  cs: lékařská pohotovost
  da: lægevagt
  de: ärztlicher Bereitschaftsdienst, Bereitschaftspraxis, Notfallpraxis, ärztlicher Notdienst
  el: εφημερεύων γιατρός
  en: out-of-hours doctor
  es: médico de guardia
  et: valvearst, valvearsti
  fi: päivystävä lääkäri
  fr: médecin de garde
  ga: dochtúir ar glao
  hr: dežurni liječnik
  hu: orvosi ügyelet
  it: guardia medica, continuità assistenziale
  lt: budintis gydytojas
  lv: dežūrārsts
  mt: tabib tal-għassa
  nl: huisartsenwachtpost, huisartsenpost, ?wachtpost
  pl: nocna pomoc lekarska, dyżur lekarski
  pt: médico de serviço
  ro: medic de gardă
  sk: lekárska pohotovosť
  sl: dežurni zdravnik
  sv: jourläkare
  see: general practitioner, emergency department
  broader: doctor

adult day care:
  bg: дневен център за възрастни
  cs: denní stacionář
  da: dagcenter
  de: Tagespflege
  el: κέντρο ημερήσιας φροντίδας
  en: adult day care, day centre
  es: centro de día
  et: eakate päevahoid
  fi: ikäihmisten päivätoiminta
  fr: accueil de jour
  ga: ionad lae, ionad cúraim lae
  hr: dnevni boravak za starije
  hu: idősek nappali ellátása
  it: centro diurno, centri diurni, centro diurno anziani
  lt: dienos socialinė globa
  lv: dienas aprūpes centrs
  mt: ċentru ta' matul il-jum
  nl: dagverzorging, dagverzorgingscentrum, dagopvang ouderen, dagverzorgingscentra, dagbesteding
  pl: dzienny dom opieki, dom dziennego pobytu, dzienne domy pobytu, dzienny dom pobytu, dzienny dom seniora
  pt: centro de dia
  ro: centru de zi
  sk: denný stacionár
  sl: dnevno varstvo starejših
  sv: dagverksamhet
  see: nursing care, seniors' centre
  broader: nursing care
  see de: Tagesstätte
  see pl: środowiskowy dom samopomocy, środowiskowe domy samopomocy

respite care:
  bg: заместваща грижа
  cs: odlehčovací služba
  da: aflastningsophold
  de: Kurzzeitpflege
  el: φροντίδα ανάπαυλας
  en: respite care
  es: estancias temporales, respiro familiar
  et: intervallhooldus
  fi: intervallihoito
  fr: hébergement temporaire
  ga: cúram faoisimh
  hr: odmor od skrbi
  hu: átmeneti gondozás
  it: ricovero di sollievo
  lt: laikinas atokvėpis
  lv: atelpas brīdis
  mt: kura ta' serħan
  nl: kortverblijf, respijtzorg, centrum voor kortverblijf
  pl: opieka wytchnieniowa, opieka krótkoterminowa
  pt: descanso do cuidador
  ro: centru respiro
  sk: odľahčovacia služba
  sl: nadomestna oskrba
  sv: avlastningsboende
  see: nursing care
  broader: nursing care

assisted living:
  de: betreutes Wohnen
  en: assisted living
  es: viviendas tuteladas, pisos tutelados, apartamentos tutelados
  fi: palvelutalo, palveluasuminen
  fr: résidence autonomie
  it: alloggi protetti, mini alloggi anziani
  nl: assistentiewoning, serviceflat, aanleunwoning
  pl: mieszkanie chronione, mieszkania wspomagane
  sv: serviceboende
  see: nursing home, senior housing
  broader: elderly care

youth welfare:
  de: Jugendhilfe
  en: youth welfare
  es: atención a menores
  fr: aide à la jeunesse, aide sociale à l'enfance
  it: assistenza ai minori
  nl: jeugdzorg, jeugdhulp
  pl: pomoc dla młodzieży
  see: child protection, youth welfare office, foster care
  broader: social services
  see it: tutela minori
  see pl: trudna młodzież

youth welfare office:
  de: Jugendamt
  en: youth welfare office
  es: servicio de protección de menores
  fr: service de l'enfance
  it: servizio tutela minori
  nl: bureau jeugdzorg
  pl: urząd do spraw młodzieży
  see: youth welfare

youth work:
  de: Jugendarbeit
  en: youth work
  es: trabajo con jóvenes
  et: noorsootöö
  fr: animation jeunesse
  it: animazione giovanile
  nl: jeugdwerk, jeugdwerking, jongerenwerk
  pl: praca z młodzieżą
  see: youth centre, youth organisation, youth policy, young people
  broader: youth welfare

youth policy:
  de: Jugendpolitik
  en: youth policy
  es: política de juventud
  fr: politique de la jeunesse
  it: politiche giovanili
  nl: jeugdbeleid
  pl: polityka młodzieżowa
  see: youth work

welfare office:
  de: Sozialamt, Sozialzentrum
  en: welfare office
  es: centro de servicios sociales
  fr: centre d'action sociale, CCAS, CPAS
  it: segretariato sociale, sportello sociale
  nl: OCMW, sociaal centrum, welzijnsbureau, sociaal huis, sociale huizen
  pl: ośrodek pomocy społecznej, MOPS, GOPS, OPS, ośrodki pomocy społecznej
  see: social services
  see nl: welzijnswerk
  broader: social services

family centre:
  de: Familienzentrum, Familienzentren
  en: family centre
  es: centro de atención familiar, centros de familia, centro de apoyo a la familia
  fr: maison des familles
  it: centro per le famiglie
  nl: Huis van het Kind, Huizen van het Kind, Centrum voor Jeugd en Gezin
  pl: centra rodziny, centrum rodziny
  see: counselling, family, family counselling, parenting support, family planning

family counselling:
  da: familierådgivning
  de: Familienberatung, Familienberatungsstellen
  en: family counselling
  es: orientación familiar
  fr: conseil familial
  it: consultorio, consultori, consultori familiari
  nl: gezinsbegeleiding
  pl: poradnia rodzinna
  see: family centre
  broader: counselling

soup kitchen:
  de: Suppenküche
  el: συσσίτιο
  en: soup kitchen
  es: comedor social
  fr: soupe populaire
  it: mensa sociale, mense per poveri, mense sociali, mensa dei poveri
  lt: labdaros valgykla
  nl: gaarkeuken
  pl: jadłodajnia
  ro: cantină socială
  see: food bank, food aid, social grocery
  see nl: sociaal restaurant, sociale restaurants

drug addict:
  de: Drogenabhängige, Drogensucht
  en: drug addict, drug addiction
  es: drogodependencia, toxicomanía, drogadicción, drogadictos, toxicómanos
  fr: toxicomanie
  it: tossicodipendenti, tossicodipendenza
  nl: drugsverslaving
  pl: narkomania, narkomani
  see: addiction, illegal drugs, drug use, heroin, methadone
  broader: addiction

drug use:
  de: Drogenkonsum
  en: drug use
  es: consumo de drogas
  fr: usage de drogues
  it: consumo di droga
  nl: drugsgebruik
  pl: używanie narkotyków
  see: drug addict, addiction

mask mandate:
  de: Maskenpflicht
  en: mask mandate
  es: mascarilla obligatoria
  fr: port du masque
  it: obbligo di mascherina
  nl: mondmaskerplicht
  pl: obowiązek noszenia maseczek
  see: face mask

health services provided:
  de: Gesundheitsleistungen, medizinische Leistungen
  en: health services provided
  es: prestaciones sanitarias
  fr: actes médicaux
  it: prestazioni sanitarie
  nl: zorgprestaties
  pl: świadczenia zdrowotne, świadczenia medyczne
  see: health care, specialist outpatient care
  broader: health care

specialist outpatient care:
  de: ambulante fachärztliche Versorgung
  en: specialist outpatient care
  es: atención especializada ambulatoria
  fr: soins spécialisés ambulatoires
  it: prestazioni specialistiche, specialistica ambulatoriale
  nl: poliklinische zorg
  pl: ambulatoryjna opieka specjalistyczna
  see: health services provided
  broader: health care

medical equipment:
  de: medizinische Geräte
  en: medical equipment
  es: equipamiento sanitario, equipos médicos
  fr: équipement médical
  it: apparecchiature sanitarie
  nl: medische apparatuur
  pl: aparatura medyczna, sprzęt medyczny, sprzęt szpitalny
  see: medical device
  broader: medical device
  see de: Großgeräte

health authority:
  de: Gesundheitsamt, Gesundheitsbehörde
  en: health authority
  es: autoridad sanitaria
  fr: agence régionale de santé
  it: azienda sanitaria, aziende sanitarie, ASL, AUSL, ULSS
  nl: GGD
  pl: urząd zdrowia
  see: public health, health district

sports medicine:
  de: Sportmedizin
  en: sports medicine
  es: medicina deportiva
  fr: médecine du sport
  it: medicina dello sport
  nl: sportgeneeskunde
  pl: medycyna sportowa
  see: doctor

avoidable mortality:
  de: vermeidbare Sterblichkeit, vermeidbare Todesfälle
  en: avoidable mortality
  es: mortalidad evitable
  fr: mortalité évitable
  it: mortalità evitabile
  nl: vermijdbare sterfte
  pl: zgony możliwe do uniknięcia
  see: cause of death, premature mortality
  broader: death

visually impaired:
  de: Sehbehinderte
  en: visually impaired
  es: discapacidad visual
  fr: malvoyants
  it: ipovedenti
  nl: slechtzienden
  pl: niedowidzący
  see: disability, blind people, tactile paving
  broader: disability

blind people:
  bg: незрящи
  cs: nevidomí
  da: blinde
  de: Blinde
  el: τυφλοί
  en: blind people
  es: ciegos, invidentes
  et: pimedad inimesed
  fi: sokeat
  fr: aveugles
  ga: daoine dalla
  hr: slijepe osobe
  hu: vakok
  it: non vedenti, ciechi
  lt: aklieji
  lv: neredzīgie
  mt: persuni għomja
  nl: blinden
  pl: niewidomi, niewidomych
  pt: cegos
  ro: nevăzători
  sk: nevidiaci
  sl: slepi
  sv: blinda
  see: visually impaired
  broader: visually impaired

tactile paving:
  bg: тактилна настилка
  cs: hmatová dlažba
  da: ledelinjer
  de: Blindenleitsystem, Blindenleitlinie, Leitstreifen
  el: οδηγός όδευσης τυφλών
  en: tactile paving
  es: pavimento táctil, pavimento podotáctil
  et: reljeefne teekate
  fi: kohoraidat
  fr: bande podotactile
  ga: pábháil thadhlach
  hr: taktilna staza
  hu: taktilis burkolat
  it: percorsi tattili
  lt: taktilinė danga
  lv: taktilais segums
  mt: paviment tattili
  nl: blindegeleidelijn, geleidelijn, blindengeleiding
  pl: ścieżka dotykowa
  pt: pavimento tátil
  ro: pavaj tactil
  sk: hmatová dlažba
  sl: taktilne oznake
  sv: taktila ledstråk
  see: accessibility, visually impaired
  broader: accessibility

cooling spot:
  de: kühle Orte, Abkühlungsorte
  en: cooling spot, cool places
  es: refugio climático, lugares frescos
  fr: îlot de fraîcheur, lieux frais
  it: rifugio climatico, luoghi freschi
  nl: koelteplek, koele plekken
  pl: miejsca ochłody
  see: heatwave, urban heat island
  see pl: ochłodzić

covid test:
  da: coronatest
  de: Corona-Test, Coronatest
  en: covid test
  es: test covid
  fi: koronatesti
  fr: test covid
  hu: koronateszt
  it: tampone covid
  nl: coronatest
  pl: test na covid
  pt: teste covid
  ro: test covid
  sv: covidtest
  see: COVID-19
  broader: COVID-19

blood sugar:
  bg: кръвна захар
  da: blodsukker
  de: Blutzucker
  en: blood sugar
  es: azúcar en sangre, glucemia
  et: veresuhkur
  fi: verensokeri
  fr: glycémie
  hr: šećer u krvi
  hu: vércukor
  it: glicemia
  mt: zokkor fid-demm
  nl: bloedsuiker
  pl: poziom cukru
  pt: glicemia
  sv: blodsocker
  see: diabetes

private health insurance:
  de: private Krankenversicherung
  en: private health insurance
  es: seguro médico privado
  fr: assurance santé privée
  it: assicurazione sanitaria privata
  nl: particuliere zorgverzekering
  pl: prywatne ubezpieczenie zdrowotne
  see: health insurance
  broader: health insurance

blood collection point:
  de: Blutentnahmestelle
  en: blood collection point
  es: punto de extracción
  fr: centre de prélèvement
  it: punti prelievo, centri prelievi
  nl: prikpost
  pl: punkt pobrań, punkty pobrań
  see: medical laboratory

disease surveillance:
  de: epidemiologische Überwachung
  en: disease surveillance
  es: vigilancia epidemiológica
  fr: surveillance épidémiologique
  it: sorveglianza epidemiologica
  nl: ziektesurveillance
  pl: nadzór epidemiologiczny
  see: epidemiology
  broader: epidemiology

maternal health:
  de: Müttergesundheit
  en: maternal health
  es: salud materna
  fr: santé maternelle
  it: salute materna
  nl: gezondheid van moeders
  pl: zdrowie matek
  see: pregnancy

women's health:
  bg: женско здраве
  da: kvindesundhed
  de: Frauengesundheit
  en: women's health
  es: salud de la mujer
  fr: santé des femmes
  ga: sláinte na mban
  it: salute della donna
  nl: vrouwengezondheid
  pl: zdrowie kobiet
  pt: saúde da mulher
  sv: kvinnohälsa
  see: gynaecology

smoking cessation:
  cs: odvykání kouření
  da: rygestop
  de: Rauchentwöhnung
  en: smoking cessation, quit smoking
  es: dejar de fumar
  fr: arrêter de fumer, sevrage tabagique
  hu: leszokás
  it: smettere di fumare
  lt: mesti rūkyti
  nl: stoppen met roken
  pl: rzucić palenie
  pt: deixar de fumar
  ro: renunțare la fumat
  sv: sluta röka
  see: smoking
  broader: smoking

suicide prevention:
  de: Suizidprävention
  en: suicide prevention
  es: prevención del suicidio
  fr: prévention du suicide
  it: prevenzione suicidio
  nl: suïcidepreventie
  pl: zapobieganie samobójstwom
  pt: prevenção do suicídio
  ro: prevenirea suicidului
  sv: suicidprevention
  see: suicide
  broader: suicide

pulmonology:
  de: Pneumologie
  en: pulmonology
  es: neumología, neumólogo
  fr: pneumologie, pneumologue
  it: pneumologia
  nl: longgeneeskunde
  pl: pulmonologia, pulmonolog
  pt: pneumologia
  see: respiratory disease

nephrology:
  cs: nefrologie, nefrolog
  de: Nephrologie
  en: nephrology
  es: nefrología
  fr: néphrologie
  hr: nefrolog
  it: nefrologia
  nl: nefrologie
  pl: nefrologia, nefrolog
  pt: nefrologia
  ro: nefrologie
  sl: nefrolog
  see: kidney disease

traumatology:
  cs: traumatologie
  de: Unfallchirurgie
  en: traumatology
  es: traumatología
  fr: traumatologie
  it: traumatologia
  nl: traumatologie
  pl: traumatologia
  see: injury, orthopaedics

neuroscience:
  de: Neurowissenschaft
  en: neuroscience
  es: neurociencia
  fr: neurosciences
  it: neuroscienze
  nl: neurowetenschap
  pl: neuronauka
  see: neurology

genetic test:
  bg: генетични изследвания
  cs: genetické testy
  da: gentest
  de: Gentest
  en: genetic test
  es: prueba genética
  fi: geenitesti
  fr: test génétique, test ADN
  hr: genetsko testiranje
  it: test genetico
  nl: genetische test
  pl: badania genetyczne
  pt: teste genético
  ro: test genetic
  sk: genetické testy
  sl: genetsko testiranje
  sv: gentest
  see: genetics
  broader: genetics

smear test:
  de: Pap-Test
  en: smear test
  es: citología
  fr: frottis
  it: pap test
  nl: uitstrijkje
  pl: cytologia
  see: screening
  broader: screening

first aid kit:
  de: Verbandskasten
  en: first aid kit
  es: botiquín
  fr: trousse de secours
  it: cassetta di pronto soccorso
  nl: verbanddoos
  pl: apteczka
  see: first aid

poison centre:
  de: Giftnotruf, Giftinformation
  en: poison centre
  es: centro de toxicología
  fr: centre antipoison
  it: centro antiveleni
  nl: antigifcentrum
  pl: ośrodek toksykologiczny
  see: poisoning

eczema:
  de: Ekzem
  en: eczema
  es: eczema
  fr: eczéma
  it: eczema
  nl: eczeem
  pl: egzema
  see: skin disease, dermatology
  broader: skin disease

sleep apnoea:
  da: søvnapnø
  de: Schlafapnoe
  en: sleep apnoea
  es: apnea del sueño
  fi: uniapnea
  fr: apnée du sommeil
  hu: alvási apnoé
  it: apnea notturna
  nl: slaapapneu
  pl: bezdech senny
  pt: apneia do sono
  ro: apnee în somn
  sv: sömnapné
  see: sleep disorder, sleep
  broader: sleep disorder

pain management:
  cs: léčba bolesti
  da: smertebehandling
  de: Schmerztherapie
  en: pain management
  es: tratamiento del dolor
  et: valuravi
  fi: kivunhoito
  fr: traitement de la douleur
  hr: liječenje boli
  it: terapia del dolore
  lt: skausmo gydymas
  nl: pijnbestrijding
  pl: leczenie bólu
  pt: tratamento da dor
  ro: terapia durerii
  sk: liečba bolesti
  sl: zdravljenje bolečine
  sv: smärtlindring
  see: pain
  broader: pain

walking frame:
  da: rollator
  de: Rollator, Gehhilfe
  en: walking frame
  es: andador
  fr: déambulateur
  it: deambulatore
  nl: rollator
  pl: balkonik
  see: assistive device
  broader: assistive device
