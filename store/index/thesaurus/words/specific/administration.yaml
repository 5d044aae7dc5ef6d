# Elections, administration and public safety: narrow subjects of open data portals. See ../../compile.c.

voter turnout:
  de: Wahlbeteiligung
  en: voter turnout, ?turnout
  es: participación electoral
  fr: participation électorale, taux de participation
  it: affluenza, partecipazione elezioni, partecipazione elettorale
  nl: opkomst, verkiezingsopkomst, opkomstpercentage
  pl: frekwencja, frekwencja wyborcza
  see: election, vote

electoral roll:
  de: Wählerverzeichnis
  en: electoral roll
  es: censo electoral
  fr: liste électorale
  it: liste elettorali
  nl: kiezerslijst
  pl: spis wyborców
  see: election, eligible voters

electoral district:
  de: Wahlkreis
  en: electoral district, constituency
  es: distrito electoral
  fr: circonscription électorale
  it: collegio elettorale
  nl: kiesdistrict, kieskring, kieskanton
  pl: okręg wyborczy
  see: polling station

council resolution:
  de: Ratsbeschluss, Ratsbeschlüsse, Beschluss, Beschlüsse
  en: council resolution, council decision
  es: acuerdos del pleno, resolución municipal
  fr: délibération
  it: delibera, deliberazione, delibere, deliberazioni
  nl: raadsbesluit, besluitenlijst, gemeenteraadsbesluit
  pl: uchwała, uchwał, uchwały rady, uchwały rady miasta, uchwały rady gminy
  see: city council, administrative act

staff:
  de: Personal, Mitarbeiter, Beschäftigte, Belegschaft, Personalbestand
  en: staff, personnel, employees
  es: plantilla, empleados, ?personal
  fr: personnel, ?effectifs
  it: personale, dipendenti, personale in servizio, organico
  nl: personeel, medewerkers, personeelsbestand, personeelsleden, personeelsbezetting
  pl: pracownicy, personel, kadra, pracowników
  see: civil servant, municipal staff

municipal staff:
  de: Gemeindeangestellte, Gemeindebedienstete
  en: municipal staff
  es: personal municipal, personal del ayuntamiento
  fr: personnel communal
  it: dipendenti comunali
  nl: gemeentepersoneel
  pl: pracownicy urzędu, pracownicy samorządowi
  see: staff

absenteeism:
  de: Fehlzeiten, Abwesenheitsquote, Fehltage
  en: absenteeism, absence rate
  es: absentismo, absentismo del personal, absentismo laboral
  fr: absentéisme
  it: tassi di assenza, assenteismo, assenze del personale, tasso di assenteismo, assenze dipendenti, giorni di assenza
  nl: verzuim, ?afwezigheid, absenteïsme
  pl: absencja, nieobecności, absencja pracowników
  see: sick leave, sick days

sick days:
  de: Krankheitstage
  en: sick days
  es: días de baja
  fr: jours de maladie
  it: giorni di malattia
  nl: ziektedagen
  pl: dni chorobowe
  see: absenteeism

traffic fine:
  de: Bußgeld, Strafzettel, Bußgelder, Verkehrsstrafe, Verwarnungsgeld, Verkehrsbußgelder
  en: traffic fine
  es: multa, multa de tráfico, sanciones de tráfico
  fr: amende, contravention, amendes routières
  it: multa, multe, ?sanzioni, contravvenzioni, sanzionatorie, ?verbali
  nl: boete, bekeuring, verkeersboete
  pl: mandat, mandaty, mandaty drogowe, wystawione mandaty
  see: traffic offence, parking fine, highway code violation, illegal parking

parking fine:
  de: Knöllchen
  en: parking fine
  es: multa de aparcamiento, multas de aparcamiento
  fr: amende de stationnement
  it: multa per divieto di sosta
  nl: parkeerboete, naheffingsaanslagen, naheffingsaanslag parkeren, parkeerretributie
  pl: mandat za parkowanie
  see: traffic fine, illegal parking

highway code violation:
  de: Verstoß gegen die Straßenverkehrsordnung
  en: highway code violation
  fr: infraction au code de la route
  it: violazioni codice della strada, infrazioni codice della strada, violazioni CdS
  see: traffic fine

police station:
  de: Polizeiwache, Polizeirevier, Polizeistation, Polizeidienststelle, Polizeiinspektion, Polizeiposten
  en: police station
  es: comisaría
  fr: commissariat, poste de police
  it: commissariato, stazione di polizia, questura
  nl: politiekantoor, politiebureau, politiepost, politiekantoren
  pl: posterunek policji, komisariat, komenda policji, komisariaty
  see: police

fire station:
  de: Feuerwache, Feuerwehrwache, Feuerwehrhaus, Feuerwehrgerätehaus, Feuerwehrhäuser, Feuerwehrstandort
  en: fire station
  es: parque de bomberos, estación de bomberos
  fr: caserne de pompiers, centre de secours
  it: caserma dei pompieri, caserma vigili del fuoco
  nl: brandweerkazerne, brandweerpost
  pl: remiza, remiza strażacka, strażnica
  see: fire brigade

post office:
  de: Postamt, Postämter, Postfiliale
  en: post office
  es: oficina de correos
  fr: bureau de poste
  it: ufficio postale
  nl: postkantoor, postpunt
  pl: urząd pocztowy, urzędy pocztowe, placówka pocztowa
  see: postal service

security camera:
  de: Überwachungskamera, Videoüberwachung
  en: CCTV, surveillance camera
  es: videovigilancia, cámara de vigilancia
  fr: vidéosurveillance, vidéoprotection
  it: videosorveglianza, telecamere
  nl: bewakingscamera, cameratoezicht
  pl: monitoring wizyjny, monitoring miejski
  see: police

European Commission:
  de: Europäische Kommission, EU-Kommission
  en: European Commission
  es: Comisión Europea
  fr: Commission européenne
  it: Commissione europea
  nl: Europese Commissie
  pl: Komisja Europejska
  see: European Union

municipal election:
  de: Kommunalwahl, Gemeinderatswahl, Stadtratswahl
  en: municipal election, local election
  es: elecciones municipales, elecciones locales
  fr: élections municipales
  it: elezioni comunali, elezioni amministrative, elezioni consiglio comunale, elezione sindaco
  nl: gemeenteraadsverkiezing, lokale verkiezingen, verkiezingen gemeenteraad
  pl: wybory samorządowe, wybory lokalne
  see: election

regional election:
  de: Landtagswahl, Regionalwahl
  en: regional election
  es: elecciones autonómicas, elecciones regionales
  fr: élections régionales
  it: elezioni regionali, elezioni consiglio regionale
  nl: Vlaamse verkiezingen, provinciale verkiezingen, Provinciale Statenverkiezingen
  pl: wybory do sejmiku, wybory regionalne
  see: election

general election:
  de: Bundestagswahl, Parlamentswahl, Nationalratswahl
  en: general election, parliamentary election
  es: elecciones generales
  fr: élections législatives
  it: elezioni politiche, elezioni Camera
  nl: Tweede Kamerverkiezing, federale verkiezingen, parlementsverkiezing, verkiezingen Tweede Kamer, Tweede Kamer verkiezing
  pl: wybory parlamentarne, wybory do sejmu
  see: election

European election:
  de: Europawahl
  en: European election
  es: elecciones europeas
  fr: élections européennes
  it: elezioni europee, elezioni Parlamento europeo
  nl: Europese verkiezingen, verkiezingen Europees Parlement
  pl: wybory europejskie, eurowybory, wybory do parlamentu europejskiego
  see: election

election candidate:
  de: Wahlkandidat, Wahlbewerber
  en: election candidate
  es: candidaturas electorales, candidaturas
  fr: candidats aux élections
  it: ?candidati, candidature
  nl: kandidaten
  pl: kandydaci w wyborach, kandydatów
  see: election, preference votes, candidate list

candidate list:
  de: Kandidatenliste
  en: candidate list
  es: lista de candidatos
  fr: liste de candidats
  it: liste e candidati
  nl: kandidatenlijst
  pl: lista kandydatów
  see: election candidate

postal vote:
  de: Briefwahl
  en: postal vote
  es: voto por correo
  fr: vote par correspondance
  it: voto per corrispondenza
  nl: briefstem, stemmen per brief
  pl: głosowanie korespondencyjne
  see: electronic voting, vote

councillor:
  de: Ratsmitglied, Stadtverordnete, Gemeinderatsmitglied, Stadträte
  en: councillor, council member
  es: concejal, concejales
  fr: conseiller municipal
  it: consigliere, consiglieri, incarichi politici, composizione consiglio
  nl: raadslid, raadsleden, gemeenteraadsleden
  pl: radny, radni, radnych, skład rady
  see: city council

alderman:
  de: Beigeordnete, Dezernent
  en: alderman, deputy mayor
  es: teniente de alcalde
  fr: adjoint au maire, échevin
  it: assessore, assessori
  nl: wethouder, ?schepen
  pl: wiceburmistrz, zastępca prezydenta
  see: mayor, municipal executive

municipal executive:
  de: Gemeindevorstand
  en: municipal executive
  es: junta de gobierno, equipo de gobierno
  fr: exécutif municipal
  it: giunta comunale
  nl: schepencollege
  pl: zarząd miasta
  see: alderman

council meeting:
  de: Ratssitzung, Gemeinderatssitzung
  en: council meeting
  es: pleno municipal, plenos
  fr: séance du conseil
  it: sedute del consiglio, sedute consiliari
  nl: raadsvergadering
  pl: sesja rady
  see: city council, council minutes

council minutes:
  de: Ratsprotokolle
  en: council minutes
  es: actas del pleno
  fr: procès-verbal du conseil
  it: verbali consiglio
  nl: notulen gemeenteraad
  pl: protokół z sesji
  see: council meeting

administrative procedure:
  de: Verwaltungsverfahren
  en: administrative procedure
  es: procedimiento administrativo, trámites
  fr: procédure administrative
  it: procedimento, procedimenti, procedimenti amministrativi
  nl: administratieve procedure
  pl: postępowanie administracyjne, procedury urzędowe
  see: administrative law, public service, catalogue of procedures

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
  de: Verwaltungsakt, Verwaltungsentscheidungen, Allgemeinverfügung
  en: administrative act
  es: acto administrativo, resoluciones administrativas
  fr: acte administratif
  it: atti amministrativi, determinazioni dirigenziali, determine, determinazioni, provvedimenti dirigenti, ?determina, ?provvedimenti
  nl: bestuursbesluit
  pl: decyzja administracyjna, wydane decyzje
  see: administrative law, council resolution, mayoral order

mayoral order:
  de: Verordnungen Bürgermeister
  en: mayoral order
  es: decretos de alcaldía, resoluciones de alcaldía, bandos
  fr: arrêté municipal
  it: ?ordinanze, ordinanze sindacali, decreti sindacali
  nl: burgemeestersbesluit
  pl: zarządzenia, zarządzenia burmistrza, zarządzenia prezydenta
  see: administrative act

official notice board:
  de: amtliche Bekanntmachung, Amtstafel
  en: official notice board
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

civil service exam:
  de: Auswahlverfahren
  en: civil service exam
  es: oposiciones, procesos selectivos
  fr: concours administratif
  it: concorsi, concorso pubblico, bandi di concorso, selezioni pubbliche, procedure concorsuali
  nl: selectieprocedure, aanwervingsexamen
  pl: nabór na stanowisko
  see: recruitment, civil servant

personnel costs:
  de: Personalkosten, Personalausgaben
  en: personnel costs, staff costs
  es: gastos de personal, coste de personal
  fr: dépenses de personnel
  it: costo del personale, spese di personale, spesa per il personale
  nl: personeelskosten, personeelsuitgaven
  pl: koszty osobowe, wydatki na wynagrodzenia
  see: labour costs, staff

senior official:
  de: Führungskräfte, Amtsleiter
  en: senior official
  es: altos cargos, ?directivos
  fr: cadres dirigeants
  it: dirigenti, dirigente, dirigenziali
  nl: leidinggevenden, topambtenaren
  pl: kadra kierownicza, dyrektorów
  see: civil servant

administrative staff:
  de: Verwaltungspersonal, Verwaltungsmitarbeiter
  en: administrative staff
  es: personal de administración, personal administrativo, PTGAS, personal de administración y servicios, ?PAS
  fr: personnel administratif
  it: personale amministrativo, personale tecnico amministrativo
  nl: administratief personeel
  pl: pracownicy administracyjni, pracownicy administracji
  see: staff

staff training:
  de: Mitarbeiterschulung
  en: staff training
  es: formación del personal
  fr: formation du personnel
  it: formazione del personale
  nl: personeelsopleiding
  pl: szkolenia pracowników
  see: course, staff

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
  see: official travel, transport costs

official car:
  de: Dienstwagen, Dienstfahrzeug, Fuhrpark Stadt
  en: official car
  es: coche oficial, vehículos oficiales, parque móvil municipal
  fr: véhicule de service
  it: auto di servizio, auto blu, autovetture di servizio, parco auto comunale
  nl: dienstwagen, dienstvoertuig
  pl: samochód służbowy
  see: fleet management

declaration of assets:
  de: Vermögenserklärung, Vermögen Politiker
  en: declaration of assets
  es: declaración de bienes, patrimonio de concejales
  fr: déclaration de patrimoine
  it: dichiarazione patrimoniale, situazione patrimoniale
  nl: vermogensaangifte
  pl: oświadczenie majątkowe
  see: transparency

patronage:
  de: Schirmherrschaft
  en: patronage
  es: ?patrocinio, patrocinios institucionales
  fr: ?parrainage
  it: patrocini, ?patrocinio
  nl: beschermheerschap
  pl: patronat
  see: subsidy

petition:
  de: Petition
  en: petition
  es: recogida de firmas
  fr: pétition
  it: petizione
  nl: petitie, verzoekschrift
  pl: petycja
  see: citizen participation

participatory budget:
  de: Bürgerhaushalt, Bürgerbudget
  en: participatory budget
  es: presupuestos participativos
  fr: budget participatif
  it: bilancio partecipativo
  nl: burgerbudget, burgerbegroting
  pl: budżet obywatelski, budżet partycypacyjny
  see: citizen participation

ombudsman:
  de: Bürgerbeauftragter, Ombudsmann
  en: ombudsman
  es: defensor del pueblo
  fr: médiateur de la République
  it: difensore civico
  nl: ombudsman, ombudsdienst
  pl: rzecznik praw obywatelskich
  see: complaint

useful phone numbers:
  de: wichtige Telefonnummern
  en: useful phone numbers
  es: teléfonos de interés, teléfonos útiles
  fr: numéros utiles
  it: numeri utili
  nl: nuttige nummers
  pl: ważne telefony
  see: public service

website visits:
  de: Zugriffszahlen, Zugriffsstatistik, Webstatistik, Besucher Webseite
  en: website visits, web statistics
  es: visitas a la web, visitas al portal
  fr: fréquentation du site
  it: accessi portale, accessi al sito, visite sito, statistiche sito
  nl: websitebezoek
  pl: statystyki odwiedzin, odwiedziny strony
  see: web analytics, visitor numbers, page views

page views:
  de: Seitenaufrufe
  en: page views
  es: páginas vistas
  fr: pages vues
  it: pagine visitate
  nl: paginaweergaven
  pl: odsłony strony
  see: website visits

satisfaction:
  de: Zufriedenheit
  en: satisfaction
  es: satisfacción
  fr: satisfaction
  it: soddisfazione, gradimento
  nl: tevredenheid
  pl: zadowolenie, satysfakcja
  see: customer satisfaction, survey, citizen satisfaction

citizen satisfaction:
  de: Bürgerzufriedenheit, Zufriedenheit Bürger
  en: citizen satisfaction
  es: satisfacción ciudadana
  fr: satisfaction des citoyens
  it: soddisfazione dei cittadini
  nl: burgertevredenheid
  pl: zadowolenie mieszkańców
  see: satisfaction

municipal police:
  de: Ordnungsamt, Stadtpolizei, Gemeindepolizei
  en: municipal police, local police
  es: policía local, policía municipal, guardia urbana
  fr: police municipale
  it: polizia municipale, polizia locale, vigili urbani
  nl: lokale politie
  pl: straż miejska, straży miejskiej, straż gminna, strażnicy miejscy, strażników miejskich
  see: police

legal appeal:
  de: Rechtsbehelf, Widerspruchsverfahren, Widersprüche, Einsprüche
  en: legal appeal
  es: recurso administrativo
  fr: ?recours
  it: ricorso, ricorsi
  nl: bezwaarschrift, beroepsprocedure
  pl: odwołanie od decyzji, ?odwołania
  see: complaint, legal proceedings

administrative court:
  de: Verwaltungsgericht
  en: administrative court
  es: juzgado contencioso
  fr: tribunal administratif
  it: tribunale amministrativo, ?TAR
  nl: bestuursrechter
  pl: sąd administracyjny
  see: court

emergency route:
  de: Rettungsweg, Fluchtweg, Evakuierungsroute, Evakuierungswege
  en: emergency route, evacuation route
  es: ruta de evacuación
  fr: itinéraire d'évacuation
  it: vie di fuga
  nl: evacuatieroute
  pl: droga ewakuacyjna
  see: evacuation, civil protection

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
  de: Rettungsring
  en: lifebuoy
  es: salvavidas
  fr: bouée de sauvetage
  it: salvagente
  nl: reddingsboei
  pl: koło ratunkowe
  see: life-saving equipment

Seveso site:
  de: Störfallbetrieb, Seveso
  en: Seveso site
  es: Seveso
  fr: Seveso
  it: Seveso
  nl: Seveso
  pl: Seveso, zakład dużego ryzyka
  see: hazardous substances
