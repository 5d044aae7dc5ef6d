# Health and social care: narrow subjects of open data portals. See ../../compile.c.

outpatient clinic:
  de: Poliklinik, Ambulatorium
  en: outpatient clinic, polyclinic
  es: ambulatorio, policlínica, consultas externas, consultorios
  fr: polyclinique, consultations externes
  it: ambulatorio, poliambulatorio, ambulatoriali
  nl: polikliniek, polykliniek
  pl: poliklinika, ambulatorium, poradnie specjalistyczne
  see: health centre

out-of-hours doctor:
  de: ärztlicher Bereitschaftsdienst, Bereitschaftspraxis, Notfallpraxis
  en: out-of-hours doctor
  es: médico de guardia
  fr: médecin de garde
  it: guardia medica, continuità assistenziale
  nl: huisartsenwachtpost, huisartsenpost, ?wachtpost
  pl: nocna pomoc lekarska, dyżur lekarski
  see: general practitioner

adult day care:
  de: Tagespflege, Tagesstätte
  en: adult day care
  es: centro de día
  fr: accueil de jour
  it: centro diurno, centri diurni
  nl: dagverzorging, dagverzorgingscentrum, dagopvang ouderen, dagverzorgingscentra, dagbesteding
  pl: dzienny dom opieki, dom dziennego pobytu, dzienne domy pobytu, dzienny dom pobytu, środowiskowy dom samopomocy, środowiskowe domy samopomocy
  see: nursing care

respite care:
  de: Kurzzeitpflege
  en: respite care
  es: estancias temporales, respiro familiar
  fr: hébergement temporaire
  it: ricovero di sollievo
  nl: kortverblijf, respijtzorg
  pl: opieka wytchnieniowa, opieka krótkoterminowa
  see: nursing care

assisted living:
  de: betreutes Wohnen
  en: assisted living
  es: viviendas tuteladas, pisos tutelados, apartamentos tutelados
  fr: résidence autonomie
  it: alloggi protetti, mini alloggi anziani
  nl: assistentiewoning, serviceflat, aanleunwoning
  pl: mieszkanie chronione, mieszkania wspomagane
  see: nursing home

youth welfare:
  de: Jugendhilfe, Jugendamt
  en: youth welfare
  es: protección de menores
  fr: aide à la jeunesse, aide sociale à l'enfance
  it: tutela minori
  nl: jeugdzorg, jeugdhulp
  pl: piecza zastępcza
  see: child protection

youth work:
  de: Jugendarbeit, Jugendverband
  en: youth work
  es: asociaciones juveniles
  fr: animation jeunesse
  it: politiche giovanili
  nl: jeugdwerk, jeugdwerking, jeugdbeweging
  pl: praca z młodzieżą, organizacje młodzieżowe
  see: youth centre

welfare office:
  de: Sozialamt, Sozialzentrum, Sozialberatung
  en: welfare office
  es: centro de servicios sociales
  fr: centre d'action sociale, CCAS, CPAS
  it: segretariato sociale, sportello sociale
  nl: OCMW, sociaal centrum, welzijnsbureau, welzijnswerk, sociaal huis, sociale huizen
  pl: ośrodek pomocy społecznej, MOPS, GOPS, OPS, ośrodki pomocy społecznej
  see: social services

family centre:
  de: Familienzentrum, Familienberatung, Familienzentren, Familienberatungsstellen
  en: family centre
  es: centro de atención familiar, centros de familia, centro de apoyo a la familia
  fr: maison des familles
  it: consultorio, consultori, centro per le famiglie, consultori familiari
  nl: Huis van het Kind, Huizen van het Kind, Centrum voor Jeugd en Gezin
  pl: poradnia rodzinna, centra rodziny, centrum rodziny
  see: counselling, family

soup kitchen:
  de: Suppenküche
  en: soup kitchen
  es: comedor social
  fr: soupe populaire
  it: mensa sociale, mense per poveri, mense sociali
  nl: sociaal restaurant, sociale restaurants
  pl: jadłodajnia
  see: food bank

drug addict:
  de: Drogenabhängige, Drogensucht, Drogen
  en: drug addict, drug addiction
  es: drogodependencia, toxicomanía, drogadicción, drogas, drogadictos, toxicómanos
  fr: toxicomanie
  it: tossicodipendenti, tossicodipendenza
  nl: drugsverslaving, drugsgebruik
  pl: narkomania, narkomani, narkotyki
  see: addiction

face mask:
  de: Maskenpflicht, Mundschutz, Schutzmaske
  en: face mask
  es: mascarilla
  fr: port du masque
  it: mascherine
  nl: mondmasker, mondmaskerplicht, mondkapje
  pl: maseczka, maseczki
  see: protective equipment

health services provided:
  de: Gesundheitsleistungen, medizinische Leistungen
  en: health services provided
  es: prestaciones sanitarias
  fr: actes médicaux
  it: prestazioni sanitarie, prestazioni specialistiche, specialistica ambulatoriale
  nl: zorgprestaties
  pl: świadczenia zdrowotne, świadczenia medyczne
  see: health care

medical equipment:
  de: medizinische Geräte, Großgeräte
  en: medical equipment
  es: equipamiento sanitario, equipos médicos
  fr: équipement médical
  it: apparecchiature sanitarie
  nl: medische apparatuur
  pl: aparatura medyczna, sprzęt medyczny
  see: medical device

health authority:
  de: Gesundheitsamt, Gesundheitsbehörde
  en: health authority
  es: área de salud, autoridad sanitaria
  fr: agence régionale de santé
  it: azienda sanitaria, aziende sanitarie, ASL, AUSL, ULSS
  nl: GGD
  see: public health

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

visually impaired:
  de: Blinde, Sehbehinderte
  en: visually impaired, blind people
  es: ciegos, invidentes, discapacidad visual
  fr: malvoyants, aveugles
  it: non vedenti, ipovedenti, ciechi
  nl: blinden, slechtzienden
  pl: niewidomi, niewidomych, niedowidzący
  see: disability

tactile paving:
  de: Blindenleitsystem, Blindenleitlinie, Leitstreifen
  en: tactile paving
  es: pavimento táctil, pavimento podotáctil
  fr: bande podotactile
  it: percorsi tattili
  nl: blindegeleidelijn, geleidelijn
  pl: ścieżka dotykowa
  see: accessibility, visually impaired

cooling spot:
  de: kühle Orte
  en: cooling spot
  es: refugio climático
  fr: îlot de fraîcheur
  it: rifugio climatico
  nl: koelteplek, koele plekken
  pl: miejsca ochłody
  see: heatwave
