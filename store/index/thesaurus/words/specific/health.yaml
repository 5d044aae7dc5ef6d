# Health and social care: narrow subjects of open data portals. See ../../compile.c.

outpatient clinic:
  de: Poliklinik, Ambulatorium
  en: outpatient clinic, polyclinic
  es: ambulatorio, policlínica, consultas externas, consultorios
  fr: polyclinique, consultations externes
  it: ambulatorio, poliambulatorio
  nl: polikliniek, polykliniek
  pl: poliklinika, ambulatorium, poradnie specjalistyczne
  see: health centre
  see it: ambulatoriali
  broader: health centre

out-of-hours doctor:
  de: ärztlicher Bereitschaftsdienst, Bereitschaftspraxis, Notfallpraxis
  en: out-of-hours doctor
  es: médico de guardia
  et: valvearst, valvearsti
  fr: médecin de garde
  it: guardia medica, continuità assistenziale
  nl: huisartsenwachtpost, huisartsenpost, ?wachtpost
  pl: nocna pomoc lekarska, dyżur lekarski
  sl: dežurni zdravnik
  see: general practitioner, emergency department
  broader: doctor

adult day care:
  bg: дневен център за възрастни
  de: Tagespflege
  en: adult day care, day centre
  es: centro de día
  fr: accueil de jour
  ga: ionad lae
  it: centro diurno, centri diurni, centro diurno anziani
  nl: dagverzorging, dagverzorgingscentrum, dagopvang ouderen, dagverzorgingscentra, dagbesteding
  pl: dzienny dom opieki, dom dziennego pobytu, dzienne domy pobytu, dzienny dom pobytu
  pt: centro de dia
  sv: dagverksamhet
  see: nursing care, seniors' centre
  see de: Tagesstätte
  see pl: środowiskowy dom samopomocy, środowiskowe domy samopomocy
  broader: nursing care

respite care:
  de: Kurzzeitpflege
  en: respite care
  es: estancias temporales, respiro familiar
  fr: hébergement temporaire
  it: ricovero di sollievo
  nl: kortverblijf, respijtzorg
  pl: opieka wytchnieniowa, opieka krótkoterminowa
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
  fr: aide à la jeunesse, aide sociale à l'enfance
  nl: jeugdzorg, jeugdhulp
  pl: pomoc dla młodzieży
  see: child protection, youth welfare office, foster care
  see it: tutela minori
  broader: social services

youth welfare office:
  de: Jugendamt
  en: youth welfare office
  fr: service de l'enfance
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
  see: counselling, family, family counselling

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
  see: addiction, illegal drugs, drug use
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
  it: prestazioni specialistiche, specialistica ambulatoriale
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
  pl: aparatura medyczna, sprzęt medyczny
  see: medical device
  see de: Großgeräte
  broader: medical device

health authority:
  de: Gesundheitsamt, Gesundheitsbehörde
  en: health authority
  es: autoridad sanitaria
  fr: agence régionale de santé
  it: azienda sanitaria, aziende sanitarie, ASL, AUSL, ULSS
  nl: GGD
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
  see: cause of death
  broader: death

visually impaired:
  de: Sehbehinderte
  en: visually impaired
  es: discapacidad visual
  fr: malvoyants
  it: ipovedenti
  nl: slechtzienden
  pl: niedowidzący
  see: disability, blind people
  broader: disability

blind people:
  de: Blinde
  en: blind people
  es: ciegos, invidentes
  fr: aveugles
  it: non vedenti, ciechi
  nl: blinden
  pl: niewidomi, niewidomych
  see: visually impaired
  broader: visually impaired

tactile paving:
  de: Blindenleitsystem, Blindenleitlinie, Leitstreifen
  en: tactile paving
  es: pavimento táctil, pavimento podotáctil
  fr: bande podotactile
  it: percorsi tattili
  nl: blindegeleidelijn, geleidelijn
  pl: ścieżka dotykowa
  see: accessibility, visually impaired
  broader: accessibility

cooling spot:
  de: kühle Orte
  en: cooling spot
  es: refugio climático
  fr: îlot de fraîcheur
  it: rifugio climatico
  nl: koelteplek, koele plekken
  pl: miejsca ochłody
  see: heatwave, urban heat island
