# Population and civil status: narrow subjects of open data portals. See ../../compile.c.

divorce:
  de: Scheidung, Ehescheidung, Scheidungsrate, Scheidungsquote
  en: divorce
  es: divorcio
  fr: divorce
  it: divorzio, divorzi
  nl: echtscheiding, echtscheidingen
  pl: rozwód, rozwody
  see: marriage

marriages:
  de: Eheschließung, Heirat, Ehe, Ehen, Hochzeiten, Trauungen
  en: marriage
  es: matrimonio, bodas
  fr: mariage
  it: matrimonio, matrimoni
  nl: huwelijk, huwelijksakte
  pl: małżeństwo, małżeństw, śluby, zawarte małżeństwa
  see: wedding, marriage

surname:
  de: Nachname, Familienname
  en: surname, family name, last name
  es: apellido
  fr: nom de famille
  it: cognome
  nl: achternaam, familienaam
  pl: nazwisko
  see: given name

emigrants:
  de: Auswanderer, Auswanderung, Fortzüge, Wegzüge, Abwanderung, Weggezogene, Fortgezogene, Ausgewanderte
  en: emigrant, emigration
  es: emigrante, emigración
  fr: émigré, émigration
  it: emigrati, emigrazione
  nl: emigrant, emigratie, uitwijking
  pl: emigranci, emigracja
  see: migration, citizens abroad

nationality:
  de: Nationalität, Staatsangehörigkeit, Staatsbürgerschaft
  en: nationality
  es: nacionalidad
  fr: nationalité
  it: nazionalità, cittadinanza
  nl: nationaliteit
  pl: narodowość, obywatelstwo
  see: citizenship, foreign population

sex:
  de: Geschlecht
  en: sex, gender
  es: sexo, género
  fr: sexe
  it: sesso, ?genere
  nl: geslacht
  pl: płeć, płci
  see: women, men

marital status:
  de: Familienstand
  en: marital status, civil status
  es: estado civil
  fr: état matrimonial, situation matrimoniale
  it: stato civile
  nl: burgerlijke staat
  pl: stan cywilny, stanu cywilnego
  see: marriage

civil partnership:
  de: Lebenspartnerschaft
  en: civil partnership, civil union
  es: pareja de hecho
  fr: PACS, union civile
  it: unione civile, unioni civili, convivenze di fatto, coppie di fatto
  nl: wettelijke samenwoning, geregistreerd partnerschap
  pl: związek partnerski, związki partnerskie, związków partnerskich
  see: marriage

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
  de: Einpersonenhaushalt, Singlehaushalt, Alleinlebende, Singles, allein lebend, Einpersonenhaushalte
  en: single-person household, living alone
  es: hogar unipersonal, viven solas, viven solos, vivir solo
  fr: ménage d'une personne
  it: famiglie monocomponente, famiglie unipersonali, persone sole, anziani soli, monocomponente, unipersonali
  nl: alleenwonenden, eenpersoonshuishouden, alleenstaanden
  pl: gospodarstwo jednoosobowe, mieszkające samotnie, mieszkający samotnie
  see: household

single parent:
  de: Alleinerziehende
  en: single parent, lone parent
  es: familia monoparental, madres solteras, monoparentales, monomarentales
  fr: famille monoparentale
  it: monogenitore, famiglie monogenitoriali, monogenitoriali, monoparentali
  nl: eenoudergezin, alleenstaande ouder
  pl: samotny rodzic, samotne matki
  see: family

household size:
  de: Haushaltsgröße, Familiengröße
  en: household size
  es: tamaño del hogar
  fr: taille des ménages
  it: numero componenti, composizione famiglie, famiglie per numero componenti, famiglie per componenti, ampiezza famiglie
  nl: huishoudgrootte, gezinsgrootte, huishoudensgrootte
  pl: wielkość gospodarstwa domowego
  see: household

age structure:
  de: Altersstruktur, Altersgruppe, Altersverteilung, Alterspyramide, Bevölkerungspyramide
  en: age structure, age group, population pyramid
  es: pirámide de población, grupo de edad, estructura por edad
  fr: pyramide des âges, tranche d'âge
  it: classi di età, classe di età, fasce di età, piramide delle età
  nl: leeftijdsgroep, leeftijdsklasse, leeftijdsopbouw, bevolkingspiramide
  pl: struktura wieku, grupa wiekowa, piramida wieku
  see: age, population

population change:
  de: Bevölkerungsentwicklung, Einwohnerentwicklung, Bevölkerungswachstum, Bevölkerungsbewegung
  en: population change, population growth
  es: evolución de la población, crecimiento demográfico, evolución demográfica
  fr: évolution de la population, croissance démographique
  it: andamento demografico, bilancio demografico, trend demografico, movimento anagrafico
  nl: bevolkingsgroei, bevolkingsevolutie, bevolkingsontwikkeling, loop van de bevolking
  pl: przyrost naturalny, ruch naturalny, zmiany ludności
  see: population, demography

centenarian:
  de: Hundertjährige
  en: centenarian
  es: personas centenarias, centenarios
  fr: centenaires
  it: centenari, ultracentenari
  nl: honderdjarigen, eeuwelingen
  pl: stulatek, stulatkowie
  see: older people, very old people

citizens abroad:
  de: Auslandsdeutsche, Bürger im Ausland, Italiener im Ausland, Deutsche im Ausland
  en: citizens abroad, expatriates
  es: residentes en el extranjero, residentes en el exterior, españoles en el extranjero, CERA
  fr: résidents à l'étranger, expatriés
  pl: mieszkający za granicą, Polacy za granicą
  it: iscritti AIRE, italiani all'estero, residenti all'estero
  nl: Belgen in het buitenland, Nederlanders in het buitenland
  see: emigrants

naturalisation:
  de: Einbürgerung, Eingebürgerte, eingebürgert
  en: naturalisation
  es: nacionalización, adquisición de nacionalidad, nacionalizados, nacionalizaciones, adquisiciones de nacionalidad
  fr: naturalisation
  it: acquisizione cittadinanza, naturalizzazione, cittadinanze concesse, nuovi cittadini italiani
  nl: naturalisatie, nationaliteitswijziging, nationaliteitsverwerving
  pl: naturalizacja, nadanie obywatelstwa
  see: citizenship

residence permit:
  de: Aufenthaltstitel, Aufenthaltserlaubnis
  en: residence permit
  es: permiso de residencia
  fr: titre de séjour
  it: permesso di soggiorno
  nl: verblijfsvergunning
  pl: zezwolenie na pobyt, karta pobytu
  see: visa

change of residence:
  de: Zuzüge, Wanderungssaldo, Zugezogene
  en: change of residence, net migration
  es: cambio de domicilio, variaciones residenciales, saldo migratorio, altas y bajas padrón
  fr: solde migratoire
  it: movimento migratorio, cambi di residenza, saldo migratorio, iscrizioni e cancellazioni, iscritti e cancellati, flussi migratori
  nl: verhuisbewegingen, migratiesaldo, verhuizingen
  pl: saldo migracji, wymeldowania
  see: migration

fertility:
  de: ?Fruchtbarkeit, Fertilität, Geburtenziffer
  en: fertility
  es: fecundidad, tasa de fecundidad
  fr: fécondité
  it: fecondità
  nl: ?vruchtbaarheid
  pl: dzietność, płodność
  see: birth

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
  de: statistisches Jahrbuch
  en: statistical yearbook
  es: anuario estadístico
  fr: annuaire statistique
  it: annuario statistico
  nl: statistisch jaarboek
  pl: rocznik statystyczny
  see: annual data, statistics

place of birth:
  de: Herkunftsland, ?Herkunft, Geburtsland, Geburtsort
  en: place of birth, country of birth
  es: procedencia, lugar de nacimiento, país de origen
  fr: pays d'origine, lieu de naissance
  it: provenienza, luogo di nascita
  nl: ?herkomst, geboorteland, geboorteplaats
  pl: kraj pochodzenia, ?pochodzenie, miejsce urodzenia
  see: certificate of origin, nationality

adoption of children:
  de: Adoptionen, Adoptivkinder
  en: adoption of children
  es: adopciones
  fr: adoptions
  it: adozioni
  nl: adopties
  pl: adopcje, przysposobienie
  see: child protection

foundling:
  de: Findelkind, Waise, Waisenkind
  en: foundling, orphan
  es: expósito, huérfano
  fr: enfant trouvé, orphelin
  it: trovatelli, orfani
  nl: vondeling, weeskind
  pl: podrzutek, sierota
  see: child protection

cremation:
  de: Krematorium, Einäscherung, Feuerbestattung
  en: cremation, crematorium
  es: crematorio, cremación, incineraciones
  fr: crémation, crématorium
  it: cremazione, crematorio
  nl: crematie, crematorium
  pl: kremacja, krematorium
  see: cemetery

funeral:
  de: Bestattung, Beerdigung, Bestatter
  en: funeral, burial
  es: entierro, funeraria, inhumación, tanatorio
  fr: obsèques, inhumation, pompes funèbres
  it: funerali, sepoltura, onoranze funebri, inumazioni, tumulazioni
  nl: begrafenis, uitvaart
  pl: pogrzeb, pochówek
  see: cemetery
