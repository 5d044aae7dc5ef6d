# Elections, administration and public safety: narrow subjects of open data portals. See ../../compile.c.

voter turnout:
  bg: избирателна активност
  cs: volební účast
  da: valgdeltagelse
  de: Wahlbeteiligung
  el: συμμετοχή στις εκλογές
  en: voter turnout, ?turnout
  es: participación electoral
  et: valimisaktiivsus
  fi: äänestysaktiivisuus
  fr: participation électorale, taux de participation
  hr: izlaznost birača
  hu: választási részvétel
  it: affluenza, partecipazione elezioni, partecipazione elettorale
  lt: rinkėjų aktyvumas
  lv: vēlētāju aktivitāte
  nl: opkomst, verkiezingsopkomst, opkomstpercentage
  pl: frekwencja, frekwencja wyborcza
  pt: participação eleitoral
  ro: prezența la vot
  sk: volebná účasť
  sl: volilna udeležba
  sv: valdeltagande
  see: election, vote, abstention

electoral roll:
  de: Wählerverzeichnis
  en: electoral roll
  es: censo electoral
  fr: liste électorale
  ga: clár toghthóirí
  it: liste elettorali
  nl: kiezerslijst
  pl: spis wyborców
  pt: recenseamento eleitoral
  see: election, eligible voters, vote, voter, ballot paper, first-time voters

staff:
  da: personale
  de: Personal, Mitarbeiter, Beschäftigte, Belegschaft, Personalbestand
  el: προσωπικό
  en: staff, personnel, employees
  es: plantilla, empleados, ?personal
  et: personal
  fi: henkilöstö
  fr: personnel, ?effectifs
  ga: foireann
  it: personale, dipendenti, personale in servizio, organico
  lt: personalas
  lv: personāls
  nl: personeel, medewerkers, personeelsbestand, personeelsleden, personeelsbezetting
  pl: pracownicy, personel, kadra, pracowników
  sl: kadri
  sv: personal
  see: civil servant, municipal staff, recruitment, employment, human resources, employment agency, agency work, absenteeism

municipal staff:
  de: Gemeindeangestellte, Gemeindebedienstete
  en: municipal staff
  es: personal municipal, personal del ayuntamiento
  fr: personnel communal
  it: dipendenti comunali
  nl: gemeentepersoneel
  pl: pracownicy urzędu, pracownicy samorządowi
  see: staff
  broader: staff

absenteeism:
  de: Fehlzeiten, Abwesenheitsquote, Fehltage
  en: absenteeism, absence rate
  es: absentismo, absentismo del personal, absentismo laboral
  fr: absentéisme
  it: tassi di assenza, assenteismo, assenze del personale, tasso di assenteismo, assenze dipendenti, giorni di assenza, assenze e presenze
  nl: verzuim, ?afwezigheid, absenteïsme
  pl: absencja, nieobecności, absencja pracowników
  see: sick leave, staff

parking fine:
  bg: фиш за паркиране
  cs: pokuta za parkování
  da: parkeringsbøde, parkeringsafgift, p-bøde, p-afgift
  de: Knöllchen, Parkstrafe
  en: parking fine, parking ticket
  es: multa de aparcamiento, multas de aparcamiento, multa por aparcar
  et: parkimistrahv, viivistasu, parkimise trahv
  fi: pysäköintivirhemaksu, parkkisakko
  fr: amende de stationnement, PV de stationnement, amende stationnement
  ga: fíneáil pháirceála
  hr: kazna za parkiranje
  hu: parkolási bírság, parkolási büntetés, mikuláscsomag
  it: multa per divieto di sosta, multa per divieto
  lt: bauda už parkavimą, parkavimo bauda
  lv: stāvvietas sods, sods par stāvvietu
  mt: multa tal-parkeġġ
  nl: parkeerboete, naheffingsaanslagen, naheffingsaanslag parkeren, parkeerretributie, parkeerboetes
  pl: mandat za parkowanie
  pt: multa de estacionamento
  ro: amendă de parcare
  sk: pokuta za parkovanie
  sl: kazen za parkiranje
  sv: parkeringsbot, p-bot
  see: traffic fine, illegal parking, traffic offence, wheel clamp, penalty points, speeding, monetary fine, highway code violation
  broader: traffic fine

highway code violation:
  de: Verstoß gegen die Straßenverkehrsordnung
  en: highway code violation
  fr: infraction au code de la route
  it: violazioni codice della strada, infrazioni codice della strada, violazioni CdS
  see: traffic fine, parking fine, monetary fine
  broader: traffic offence

regional election:
  de: Landtagswahl, Regionalwahl
  en: regional election
  es: elecciones autonómicas, elecciones regionales
  fr: élections régionales
  it: elezioni regionali, elezioni consiglio regionale
  nl: Vlaamse verkiezingen, provinciale verkiezingen, Provinciale Statenverkiezingen
  pl: wybory do sejmiku, wybory regionalne
  see: election
  broader: election

European election:
  da: EU-valg
  de: Europawahl
  en: European election
  es: elecciones europeas
  fr: élections européennes
  it: elezioni europee, elezioni Parlamento europeo
  nl: Europese verkiezingen, verkiezingen Europees Parlement
  pl: wybory europejskie, eurowybory, wybory do parlamentu europejskiego
  sv: EU-val
  see: election, election results, general election, municipal election, election candidate
  broader: election

election candidate:
  de: Wahlkandidat, Wahlbewerber
  el: υποψήφιος, υποψήφιοι
  en: election candidate
  es: candidaturas electorales, candidaturas, ?candidatos
  fr: candidats aux élections
  it: ?candidati, candidature
  nl: kandidaten
  pl: kandydaci w wyborach, kandydatów
  pt: candidatos
  ro: candidați
  see: election, preference votes, candidate list, election results, general election, municipal election, European election

candidate list:
  de: Kandidatenliste
  en: candidate list
  es: lista de candidatos
  fr: liste de candidats
  hu: pártlista
  it: liste e candidati
  nl: kandidatenlijst
  pl: lista kandydatów
  see: election candidate

alderman:
  de: Beigeordnete, Dezernent
  en: alderman, deputy mayor
  es: teniente de alcalde
  fr: adjoint au maire, échevin, maire adjoint
  it: assessore, assessori, vicesindaco
  nl: wethouder, ?schepen
  pl: wiceburmistrz, zastępca prezydenta
  see: mayor, municipal executive

municipal executive:
  cs: rada města
  de: Gemeindevorstand
  en: municipal executive
  es: junta de gobierno, equipo de gobierno
  fi: kunnanhallitus, kaupunginhallitus, kunnanhallituksen
  fr: exécutif municipal
  it: giunta comunale, ?giunta
  nl: schepencollege
  pl: zarząd miasta
  sv: kommunstyrelse
  see: alderman, city council, councillor, council meeting

council minutes:
  de: Ratsprotokolle
  en: council minutes
  es: actas del pleno
  fr: procès-verbal du conseil
  it: verbali consiglio
  nl: notulen gemeenteraad
  pl: protokół z sesji
  see: council meeting
  broader: minutes of meeting

administrative procedure:
  cs: správní řízení
  de: Verwaltungsverfahren
  en: administrative procedure
  es: procedimiento administrativo, trámites, trámite
  et: haldusmenetlus
  fr: procédure administrative, démarche administrative
  hr: upravni postupak
  hu: közigazgatási eljárás
  it: procedimento, procedimenti, procedimenti amministrativi
  nl: administratieve procedure
  pl: postępowanie administracyjne, procedury urzędowe
  sk: správne konanie
  sl: upravni postopek
  see: administrative law, public service, catalogue of procedures, administrative act, e-government, processing time

catalogue of procedures:
  de: Dienstleistungskatalog
  en: catalogue of procedures
  es: catálogo de procedimientos, catálogo de trámites
  fr: catalogue des démarches
  it: elenco dei procedimenti
  nl: productencatalogus
  pl: katalog spraw
  see: administrative procedure

administrative act:
  bg: административен акт
  de: Verwaltungsakt, Verwaltungsentscheidungen, Allgemeinverfügung
  el: διοικητική πράξη
  en: administrative act, administrative decision
  es: acto administrativo, resoluciones administrativas
  fi: hallintopäätös, hallintopäätöksen
  fr: acte administratif
  ga: cinneadh riaracháin
  it: atti amministrativi, determinazioni dirigenziali, determine, determinazioni, provvedimenti dirigenti, ?determina, ?provvedimenti, atto amministrativo
  lt: administracinis sprendimas
  lv: administratīvais akts
  nl: bestuursbesluit
  pl: decyzja administracyjna, wydane decyzje
  pt: ato administrativo
  ro: act administrativ
  see: administrative law, council resolution, mayoral order, administrative procedure

mayoral order:
  de: Verordnungen Bürgermeister
  en: mayoral order
  es: decretos de alcaldía, resoluciones de alcaldía, bandos
  fr: arrêté municipal
  it: ?ordinanze, ordinanze sindacali, decreti sindacali
  nl: burgemeestersbesluit
  pl: zarządzenia, zarządzenia burmistrza, zarządzenia prezydenta
  see: administrative act
  broader: administrative act

official notice board:
  de: amtliche Bekanntmachung, Amtstafel
  en: official notice board, public notice
  es: tablón de anuncios, edictos, tablón de edictos
  fr: affichage légal
  it: albo pretorio, albo online, pubblicazioni albo
  nl: bekendmakingen, kennisgevingen
  pl: obwieszczenia, tablica ogłoszeń urzędu
  see: official gazette

mail register:
  de: Posteingangsbuch, Posteingang
  en: mail register
  es: registro de entrada
  fr: registre du courrier
  it: ?protocolli, registro di protocollo, documenti protocollati, protocollo generale
  nl: postregistratie
  pl: dziennik podawczy, korespondencja przychodząca
  see: archive
  see pl: korespondencja

civil service exam:
  de: Auswahlverfahren
  en: civil service exam
  es: oposiciones, procesos selectivos, oferta de empleo público
  fr: concours administratif
  it: concorsi, concorso pubblico, bandi di concorso, selezioni pubbliche, procedure concorsuali, concorsi pubblici
  nl: selectieprocedure, aanwervingsexamen
  pl: nabór na stanowisko, nabór do urzędu
  pt: concurso para função pública
  ro: concurs funcție publică
  see: recruitment, civil servant, reserve list
  see de: Stellen bei der Stadt

personnel costs:
  de: Personalkosten, Personalausgaben
  en: personnel costs, staff costs
  es: gastos de personal, coste de personal
  fr: dépenses de personnel
  it: costo del personale, spese di personale, spesa per il personale
  nl: personeelskosten, personeelsuitgaven
  pl: koszty osobowe, wydatki na wynagrodzenia
  see: labour costs, staff, payroll, salary, pay grade
  broader: labour costs
  see it: conto annuale

senior official:
  de: Führungskräfte, Amtsleiter
  en: senior official
  es: altos cargos, ?directivos
  fr: cadres dirigeants
  it: dirigenti, dirigente, dirigenziali
  nl: leidinggevenden, topambtenaren
  pl: kadra kierownicza, dyrektorów
  see: civil servant
  broader: civil servant

administrative staff:
  de: Verwaltungspersonal, Verwaltungsmitarbeiter
  en: administrative staff
  es: personal de administración, personal administrativo, PTGAS, personal de administración y servicios, ?PAS
  fr: personnel administratif
  it: personale amministrativo, personale tecnico amministrativo
  nl: administratief personeel
  pl: pracownicy administracyjni, pracownicy administracji
  see: staff, non-academic staff
  broader: staff

staff training:
  de: Mitarbeiterschulung
  en: staff training
  es: formación del personal
  fr: formation du personnel
  it: formazione del personale
  nl: personeelsopleiding
  pl: szkolenia pracowników
  see: course, staff
  see de: Personalentwicklung
  broader: course

official travel:
  de: Dienstreise
  en: official travel
  es: viajes oficiales
  fr: déplacement professionnel
  it: missioni, trasferte, viaggi di servizio
  nl: dienstreis
  pl: podróże służbowe, delegacje służbowe, delegacje
  see: expenditure, travel expenses

travel expenses:
  de: Reisekosten, Fahrtkosten
  en: travel expenses
  es: gastos de viaje
  fr: frais de déplacement
  it: spese di missione, spese di viaggio
  nl: reiskosten
  pl: koszty podróży
  see: official travel, transport costs, receipt, expense claim

official car:
  de: Dienstwagen, Dienstfahrzeug, Fuhrpark Stadt
  en: official car
  es: coche oficial, vehículos oficiales, parque móvil municipal
  fr: véhicule de service
  it: auto di servizio, auto blu, autovetture di servizio, parco auto comunale
  nl: dienstwagen, dienstvoertuig
  pl: samochód służbowy, auta służbowe
  see: fleet management
  broader: car

declaration of assets:
  de: Vermögenserklärung, Vermögen Politiker
  en: declaration of assets
  es: declaración de bienes, patrimonio de concejales
  fr: déclaration de patrimoine
  it: dichiarazione patrimoniale, situazione patrimoniale
  nl: vermogensaangifte
  pl: oświadczenie majątkowe
  see: transparency
  see it: redditi amministratori

patronage:
  de: Schirmherrschaft
  en: patronage
  es: ?patrocinio, patrocinios institucionales
  fr: ?parrainage
  it: patrocini, ?patrocinio
  nl: beschermheerschap
  pl: patronat
  see: subsidy

useful phone numbers:
  bg: полезни телефони
  cs: důležitá telefonní čísla
  da: vigtige telefonnumre
  de: wichtige Telefonnummern, wichtige Rufnummern
  el: χρήσιμα τηλέφωνα
  en: useful phone numbers
  es: teléfonos de interés, teléfonos útiles
  et: olulised telefoninumbrid
  fi: tärkeät puhelinnumerot
  fr: numéros utiles
  ga: uimhreacha úsáideacha
  hr: važni telefonski brojevi
  hu: közérdekű telefonszámok
  it: numeri utili
  lt: svarbūs telefonai
  lv: noderīgi tālruņi
  mt: numri utli
  nl: nuttige nummers
  pl: ważne telefony
  pt: telefones úteis
  ro: telefoane utile
  sk: dôležité telefónne čísla
  sl: pomembne telefonske številke
  sv: viktiga telefonnummer
  see: public service, telephone directory, contact details
  see de: Rufnummern

register of associations:
  de: Vereinsregister, Vereinsverzeichnis
  en: register of associations
  es: registro de asociaciones
  fr: répertoire des associations
  it: albo associazioni, registro delle associazioni
  nl: verenigingenregister, lijst van verenigingen
  pl: rejestr stowarzyszeń
  sv: föreningsregister
  see: association, public register
  broader: association

website visits:
  bg: посещения на сайта
  cs: návštěvnost webu
  de: Zugriffszahlen, Zugriffsstatistik, Webstatistik, Besucher Webseite
  el: επισκέψεις ιστοσελίδας
  en: website visits, web statistics, web traffic, website visitors
  es: visitas a la web, visitas al portal, tráfico web
  fr: fréquentation du site
  hr: posjećenost web-stranica
  it: accessi portale, accessi al sito, visite sito, statistiche sito, traffico web, visite al sito
  lt: svetainės lankomumas
  lv: vietnes apmeklējums
  nl: websitebezoek
  pl: statystyki odwiedzin, odwiedziny strony, ruch na stronie
  pt: tráfego web, visitas ao site
  ro: trafic web, vizite pe site
  sk: návštevnosť webu
  sl: obiskanost spletne strani
  see: web analytics, visitor numbers, page views, Google Analytics, Matomo
  broader: web analytics

page views:
  da: sidevisninger
  de: Seitenaufrufe
  en: page views
  es: páginas vistas
  fr: pages vues
  hu: oldalletöltések
  it: pagine visitate
  nl: paginaweergaven
  pl: odsłony strony
  sv: sidvisningar
  see: website visits, web analytics, Google Analytics, Matomo
  broader: web analytics

satisfaction:
  de: Zufriedenheit
  en: satisfaction
  es: satisfacción
  fr: satisfaction
  it: soddisfazione, gradimento
  nl: tevredenheid
  pl: zadowolenie, satysfakcja
  see: customer satisfaction, survey, citizen satisfaction, resident survey

citizen satisfaction:
  de: Bürgerzufriedenheit, Zufriedenheit Bürger
  en: citizen satisfaction
  es: satisfacción ciudadana
  fr: satisfaction des citoyens
  it: soddisfazione dei cittadini
  nl: burgertevredenheid
  pl: zadowolenie mieszkańców
  see: satisfaction
  broader: satisfaction

municipal police:
  de: Ordnungsamt, Stadtpolizei, Gemeindepolizei
  en: municipal police, local police
  es: policía local, policía municipal, guardia urbana
  fr: police municipale
  it: polizia municipale, polizia locale, vigili urbani
  nl: lokale politie
  pl: straż miejska, straży miejskiej, straż gminna, strażnicy miejscy, strażników miejskich
  pt: polícia municipal
  ro: poliția locală
  see: police, police station, crime report, gendarmerie, municipal police operations
  broader: police
  see nl: gemeenschapswacht

administrative court:
  de: Verwaltungsgericht
  en: administrative court
  es: juzgado contencioso
  et: halduskohus
  fr: tribunal administratif
  it: tribunale amministrativo, ?TAR
  nl: bestuursrechter
  pl: sąd administracyjny
  see: court
  broader: court

life-saving equipment:
  de: Rettungsmittel
  en: life-saving equipment
  es: material de salvamento
  fr: matériel de sauvetage
  it: mezzi di salvataggio
  nl: reddingsmiddelen
  pl: sprzęt ratunkowy
  see: lifeguard, search and rescue, lifebuoy

lifebuoy:
  da: redningskrans
  de: Rettungsring
  en: lifebuoy
  es: salvavidas
  et: päästerõngas
  fi: pelastusrengas, pelastusrenkaan
  fr: bouée de sauvetage
  ga: fáinne tarrthála
  hr: pojas za spašavanje
  hu: mentőöv
  it: salvagente
  lt: gelbėjimosi ratas
  lv: glābšanas riņķis
  nl: reddingsboei
  pl: koło ratunkowe
  pt: boia de salvação
  ro: colac de salvare
  sl: rešilni obroč
  sv: livboj
  see: life-saving equipment, lifeguard, drowning
  broader: life-saving equipment

Seveso site:
  de: Störfallbetrieb, Seveso, Seveso-Betrieb
  en: Seveso site, major hazard site
  es: Seveso, establecimiento Seveso, industrias peligrosas
  et: suurõnnetuse ohuga ettevõte
  fi: Seveso-laitos
  fr: Seveso, site Seveso
  ga: suíomh Seveso
  hu: veszélyes üzem
  it: Seveso, stabilimento Seveso, rischio di incidente rilevante
  lt: Seveso objektas
  lv: Seveso objekts
  mt: sit Seveso
  nl: Seveso, Seveso-bedrijf, Seveso-bedrijven
  pl: Seveso, zakład dużego ryzyka, zakład Seveso
  pt: estabelecimento Seveso
  ro: obiectiv Seveso
  sl: obrat Seveso
  sv: Sevesoanläggning
  see: hazardous substances, industrial accident
  see es: accidentes graves

EU institutions:
  da: EU-institutioner
  de: EU-Institutionen, EU-Organe
  en: EU institutions
  es: instituciones europeas
  fr: institutions européennes
  it: istituzioni europee
  nl: Europese instellingen
  pl: instytucje unijne
  pt: instituições europeias
  ro: instituții europene
  see: European Union
  broader: European Union

homophobia:
  de: Homophobie
  en: homophobia
  es: homofobia
  fr: homophobie
  it: omofobia
  nl: homofobie
  pl: homofobia
  pt: homofobia
  ro: homofobie
  see: discrimination
  broader: discrimination

sexism:
  de: Sexismus
  en: sexism
  es: sexismo, machismo
  fr: sexisme
  it: sessismo
  nl: seksisme
  pl: seksizm
  see: discrimination, gender equality
  broader: discrimination

particle physics:
  de: Teilchenphysik
  en: particle physics
  es: física de partículas
  fr: physique des particules
  it: fisica delle particelle
  nl: deeltjesfysica
  pl: fizyka cząstek
  pt: física de partículas
  see: physics
  broader: physics

geometry:
  de: Geometrie
  en: geometry
  es: geometría
  fr: géométrie
  it: geometria
  nl: meetkunde
  pl: geometria
  pt: geometria
  ro: geometrie
  see: mathematics

summer holidays:
  bg: лятна ваканция
  cs: letní prázdniny
  da: sommerferie
  de: Sommerferien
  en: summer holidays
  es: vacaciones de verano
  fr: vacances d'été
  hr: ljetni praznici
  hu: nyári szünet
  it: vacanze estive
  nl: zomervakantie
  pl: wakacje letnie
  ro: vacanța de vară
  sk: letné prázdniny
  sl: poletne počitnice
  sv: sommarlov
  see: school holidays
  broader: school holidays
