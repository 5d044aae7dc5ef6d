# Population and civil status: narrow subjects of open data portals. See ../../compile.c.

divorce rate:
  cs: rozvodovost
  de: Scheidungsrate, Scheidungsquote
  en: divorce rate
  es: tasa de divorcios
  fr: taux de divorce
  it: tasso di divorzio
  nl: echtscheidingscijfer
  pl: współczynnik rozwodów
  sk: rozvodovosť
  see: divorce, marriage
  broader: divorce

out-migration:
  de: Fortzüge, Wegzüge, Weggezogene, Fortgezogene, Abwanderung
  en: out-migration
  es: bajas por emigración
  fr: départs de population
  it: cancellati per trasferimento
  nl: vertrekkers
  pl: odpływ ludności
  see: emigration
  broader: migration

sex:
  de: Geschlecht
  en: sex, gender
  es: sexo, género
  fr: sexe
  it: sesso, ?genere
  nl: geslacht
  pl: płeć, płci
  see: women, men, gender equality, sex ratio

marital status:
  da: civilstand
  de: Familienstand
  el: οικογενειακή κατάσταση
  en: marital status, civil status
  es: estado civil
  fi: siviilisääty, siviilisäädyn
  fr: état matrimonial, situation matrimoniale
  ga: stádas pósta
  hu: családi állapot
  it: stato civile
  nl: burgerlijke staat
  pl: stan cywilny, stanu cywilnego
  pt: estado civil
  sv: civilstånd
  see: marriage, divorce, divorced, spouse

civil partnership:
  cs: registrované partnerství
  de: Lebenspartnerschaft
  en: civil partnership, civil union
  es: pareja de hecho
  fr: PACS, union civile
  hr: životno partnerstvo
  it: unione civile, unioni civili
  nl: wettelijke samenwoning, geregistreerd partnerschap
  pl: związek partnerski, związki partnerskie, związków partnerskich
  see: marriage, cohabitation, LGBTI people, same-sex marriage

widow:
  de: Witwe, Witwer, verwitwet
  en: widow, widower
  es: viuda, viudo, viudedad
  fr: veuve, veuf
  it: vedova, vedovi
  nl: weduwe, weduwnaar
  pl: wdowa, wdowiec, wdowcy
  see: marriage

single-person household:
  bg: едночленно домакинство
  cs: jednočlenná domácnost
  da: enpersonshusstand
  de: Einpersonenhaushalt, Singlehaushalt, Alleinlebende, allein lebend, Einpersonenhaushalte, Singles
  el: μονοπρόσωπο νοικοκυριό
  en: single-person household, living alone
  es: hogar unipersonal, viven solas, viven solos, vivir solo
  et: üheliikmeline leibkond
  fi: yhden hengen kotitalous
  fr: ménage d'une personne
  ga: teaghlach aon duine
  hr: samačko kućanstvo
  hu: egyszemélyes háztartás
  it: famiglie monocomponente, famiglie unipersonali, persone sole, monocomponente, unipersonali
  lt: vieno asmens namų ūkis
  lv: vienas personas mājsaimniecība
  mt: dar b'persuna waħda
  nl: alleenwonenden, eenpersoonshuishouden, alleenstaanden
  pl: gospodarstwo jednoosobowe, mieszkające samotnie, mieszkający samotnie
  pt: agregado unipessoal
  ro: gospodărie de o persoană
  sk: jednočlenná domácnosť
  sl: enočlansko gospodinjstvo
  sv: ensamhushåll
  see: household
  broader: household
  see it: anziani soli

single parent:
  da: enlig forsørger
  de: Alleinerziehende
  en: single parent, lone parent
  es: familia monoparental, monoparentales
  fi: yksinhuoltaja
  fr: famille monoparentale
  hu: egyedülálló szülő
  it: monogenitore, famiglie monogenitoriali, monogenitoriali, monoparentali
  nl: eenoudergezin, alleenstaande ouder
  pl: samotny rodzic
  sv: ensamstående förälder
  see: family, single mother, parents, mother, father, large family, families with children
  broader: family

single mother:
  de: alleinerziehende Mutter
  en: single mother
  es: madres solteras, monomarentales
  fr: mère isolée
  it: madri sole
  nl: alleenstaande moeder
  pl: samotne matki
  see: single parent
  broader: single parent

household size:
  de: Haushaltsgröße, Familiengröße
  en: household size
  es: tamaño del hogar
  fr: taille des ménages
  it: numero componenti, famiglie per numero componenti, famiglie per componenti, ampiezza famiglie
  nl: huishoudgrootte, gezinsgrootte, huishoudensgrootte
  pl: wielkość gospodarstwa domowego
  see: household, household type, number of children, large family, household members

age structure:
  de: Altersstruktur, Altersverteilung, Alterspyramide, Bevölkerungspyramide
  el: ηλικιακή διάρθρωση
  en: age structure, population pyramid
  es: pirámide de población, estructura por edad, pirámide de edad
  et: vanuseline koosseis
  fr: pyramide des âges
  hu: korfa, korösszetétel
  it: piramide delle età, struttura per età
  lt: amžiaus struktūra
  lv: vecuma struktūra
  nl: leeftijdsopbouw, bevolkingspiramide
  pl: struktura wieku, piramida wieku
  pt: pirâmide etária, estrutura etária
  ro: piramida vârstelor, structura pe vârste
  sv: åldersstruktur
  see: age, population, age group, median age, population ageing, average age
  broader: demography

age group:
  de: Altersgruppe
  en: age group
  es: grupo de edad
  fr: tranche d'âge
  it: classi di età, classe di età, fasce di età
  nl: leeftijdsgroep, leeftijdsklasse
  pl: grupa wiekowa
  see: age structure, age

population change:
  de: Bevölkerungsentwicklung, Einwohnerentwicklung, Bevölkerungswachstum, Bevölkerungsbewegung
  en: population change, population growth
  es: evolución de la población, crecimiento demográfico, evolución demográfica
  fr: évolution de la population, croissance démographique
  it: andamento demografico, bilancio demografico, trend demografico, movimento anagrafico
  nl: bevolkingsgroei, bevolkingsevolutie, bevolkingsontwikkeling, loop van de bevolking
  pl: zmiany ludności
  see: population, demography, natural increase, emigration
  broader: population

centenarian:
  bg: столетници
  da: hundredårige
  de: Hundertjährige
  el: αιωνόβιοι
  en: centenarian
  es: personas centenarias, centenarios, mayores de cien años
  et: saja-aastased
  fi: satavuotiaat
  fr: centenaires
  hr: stogodišnjaci
  hu: százévesek
  it: centenari, ultracentenari
  lt: šimtamečiai
  lv: simtgadnieki
  mt: ċentenarji
  nl: honderdjarigen, eeuwelingen
  pl: stulatek, stulatkowie
  pt: pessoas centenárias
  ro: persoane centenare
  sk: storoční ľudia
  sl: stoletniki
  sv: hundraåringar
  see: older people, very old people
  broader: older people

citizens abroad:
  bg: българи в чужбина
  cs: Češi v zahraničí
  da: udlandsdanskere
  de: Auslandsdeutsche, Bürger im Ausland, Deutsche im Ausland, im Ausland lebende Bürger
  el: Έλληνες του εξωτερικού
  en: citizens abroad, expatriates
  es: residentes en el extranjero, residentes en el exterior, españoles en el extranjero, emigrantes en el extranjero, expatriados
  et: väliseestlased
  fi: ulkosuomalaiset
  fr: résidents à l'étranger, expatriés
  ga: saoránaigh thar lear
  hr: Hrvati u inozemstvu
  hu: külföldön élő magyarok
  it: iscritti AIRE, italiani all'estero, residenti all'estero
  lt: užsienio lietuviai
  lv: tautieši ārzemēs
  mt: Maltin barra minn Malta
  nl: Belgen in het buitenland, Nederlanders in het buitenland
  pl: mieszkający za granicą, Polacy za granicą
  pt: residentes no estrangeiro
  ro: diasporă, români din străinătate
  sk: Slováci v zahraničí
  sl: Slovenci v tujini
  sv: utlandssvenskar
  see: emigration
  see de: Italiener im Ausland
  see es: CERA

naturalisation:
  de: Einbürgerung, Eingebürgerte, eingebürgert, einbürgern
  el: πολιτογράφηση
  en: naturalisation
  es: nacionalización, adquisición de nacionalidad, nacionalizados, nacionalizaciones, adquisiciones de nacionalidad
  fr: naturalisation
  ga: eadóirseacht
  it: acquisizione cittadinanza, naturalizzazione, cittadinanze concesse, nuovi cittadini italiani
  lv: naturalizācija
  nl: naturalisatie, nationaliteitswijziging, nationaliteitsverwerving
  pl: naturalizacja, nadanie obywatelstwa
  pt: naturalização
  sv: bli svensk medborgare
  see: citizenship, citizen, dual citizenship

change of residence:
  de: Wohnortwechsel
  en: change of residence
  es: cambio de domicilio, variaciones residenciales, altas y bajas padrón
  fr: changement de résidence
  it: movimento migratorio, cambi di residenza, iscrizioni e cancellazioni, iscritti e cancellati, flussi migratori
  nl: verhuisbewegingen, verhuizingen
  pl: zmiana miejsca zamieszkania
  see: migration, net migration, new residents, deregistration of residence, emigration, immigration

net migration:
  de: Wanderungssaldo
  en: net migration
  es: saldo migratorio
  fr: solde migratoire
  it: saldo migratorio
  nl: migratiesaldo
  pl: saldo migracji
  see: change of residence, emigration, immigration
  broader: migration

fertility:
  de: ?Fruchtbarkeit, Fertilität, Geburtenziffer
  en: fertility, fertility rate
  es: fecundidad, tasa de fecundidad
  fr: fécondité, taux de fécondité
  it: fecondità
  nl: ?vruchtbaarheid
  pl: dzietność, płodność
  pt: taxa de fecundidade
  sv: fruktsamhet
  see: birth, newborn, date of birth, mother's age, childbearing age
  broader: demography

census tract:
  de: Zählbezirk, statistischer Bezirk
  en: census tract
  es: sección censal
  fr: secteur statistique
  it: sezione di censimento, sezioni censuarie
  nl: statistische sector, statistische sectoren
  pl: obwód spisowy, rejon statystyczny
  see: census

statistical yearbook:
  bg: статистически годишник
  cs: statistická ročenka, statistických ročenek
  da: statistisk årbog
  de: statistisches Jahrbuch
  el: στατιστική επετηρίδα
  en: statistical yearbook
  es: anuario estadístico
  et: statistika aastaraamat
  fi: tilastollinen vuosikirja
  fr: annuaire statistique
  ga: bliainiris staidrimh
  hr: statistički ljetopis
  hu: statisztikai évkönyv
  it: annuario statistico
  lt: statistikos metraštis, statistikos metraščio
  lv: statistikas gadagrāmata
  mt: ktieb annwali tal-istatistika
  nl: statistisch jaarboek
  pl: rocznik statystyczny
  pt: anuário estatístico
  ro: anuar statistic
  sk: štatistická ročenka, štatistických ročeniek
  sl: statistični letopis
  sv: statistisk årsbok
  see: annual data, statistics

place of birth:
  de: Geburtsort
  en: place of birth
  es: lugar de nacimiento
  fr: lieu de naissance
  it: luogo di nascita
  nl: geboorteplaats
  pl: miejsce urodzenia
  see: certificate of origin, citizenship, country of origin, country of birth, product origin, migration background

country of origin:
  de: Herkunftsland, ?Herkunft
  en: country of origin
  es: procedencia, país de origen
  fr: pays d'origine
  it: provenienza
  nl: ?herkomst
  pl: kraj pochodzenia, ?pochodzenie
  see: place of birth, certificate of origin, product origin, country of birth

country of birth:
  de: Geburtsland
  en: country of birth
  es: país de nacimiento
  fr: pays de naissance
  it: paese di nascita
  nl: geboorteland
  pl: kraj urodzenia
  see: place of birth, country of origin, product origin
  broader: place of birth

adoption of children:
  de: Adoptionen, Adoptivkinder
  en: adoption of children
  es: adopciones
  fr: adoptions
  it: adozioni
  nl: adopties
  pl: adopcje, przysposobienie
  see: child protection
  broader: child adoption

foundling:
  de: Findelkind
  en: foundling
  es: expósito
  fr: enfant trouvé
  it: trovatelli
  nl: vondeling
  pl: podrzutek, podrzutki
  see: child protection, orphan

orphan:
  de: Waise, Waisenkind
  en: orphan
  es: huérfano
  fr: orphelin
  it: orfani
  nl: weeskind
  pl: sierota
  see: foundling, child protection

cremation:
  de: Einäscherung, Feuerbestattung
  en: cremation
  es: cremación, incineraciones
  fr: crémation
  it: cremazione
  nl: crematie
  pl: kremacja
  pt: cremação
  sl: upepelitev, upepelitve
  see: cemetery, crematorium, burial, undertaker, burial plot, funeral
  broader: burial

crematorium:
  bg: крематориум
  cs: krematorium
  de: Krematorium
  en: crematorium
  es: crematorio
  fr: crématorium
  hr: krematorij
  it: crematorio
  nl: crematorium
  pl: krematorium
  sk: krematórium
  see: cremation, cemetery, burial, undertaker, burial plot, funeral

funeral:
  de: Bestattung, Beerdigung
  en: funeral, burial
  es: entierro, inhumación
  fr: obsèques, inhumation
  it: funerali, sepoltura, inumazioni
  nl: begrafenis, uitvaart
  pl: pogrzeb, pochówek
  see: cemetery, mortuary, undertaker, burial, crematorium, burial plot, cremation
  see it: tumulazioni
