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
  de: Wahlberechtigte, Wählerverzeichnis
  en: electoral roll, electorate
  es: censo electoral, electores
  fr: liste électorale
  it: elettori, corpo elettorale, liste elettorali
  nl: kiezerslijst, kiesgerechtigden
  pl: spis wyborców, wyborcy
  see: election

electoral district:
  de: Wahlbezirk, Wahlkreis, Stimmbezirk
  en: electoral district, constituency
  es: sección electoral, distrito electoral
  fr: circonscription électorale
  it: sezione elettorale, collegio elettorale
  nl: kiesdistrict, kieskring, stemdistrict, kieskanton
  pl: okręg wyborczy, obwód głosowania, obwody wyborcze
  see: polling station

council resolution:
  de: Ratsbeschluss, Ratsbeschlüsse, Beschluss, Beschlüsse
  en: council resolution, council decision
  es: acuerdos del pleno, resolución municipal, acuerdos junta de gobierno
  fr: délibération
  it: delibera, deliberazione, ?determina, ?provvedimenti, delibere, deliberazioni
  nl: raadsbesluit, collegebesluit, besluitenlijst, gemeenteraadsbesluit
  pl: uchwała, uchwał, uchwały rady, uchwały rady miasta, uchwały rady gminy
  see: city council

staff:
  de: Personal, Mitarbeiter, Beschäftigte, Belegschaft, Personalbestand, Gemeindeangestellte, Gemeindebedienstete
  en: staff, personnel, employees
  es: plantilla, empleados, ?personal, personal municipal, personal del ayuntamiento
  fr: personnel, ?effectifs
  it: personale, dipendenti, personale in servizio, organico
  nl: personeel, medewerkers, personeelsbestand, personeelsleden, personeelsbezetting
  pl: pracownicy, personel, kadra, pracowników, pracownicy urzędu, pracownicy samorządowi
  see: civil servant

absenteeism:
  de: Fehlzeiten, Abwesenheitsquote, Krankheitstage, Fehltage
  en: absenteeism, absence rate
  es: absentismo, absentismo del personal, absentismo laboral
  fr: absentéisme
  it: tassi di assenza, assenteismo, assenze del personale, tasso di assenteismo, assenze dipendenti, assenze e presenze, giorni di assenza
  nl: verzuim, ?afwezigheid, ziekteverzuim, absenteïsme
  pl: absencja, nieobecności, absencja pracowników
  see: sick leave

traffic fine:
  de: Bußgeld, Strafzettel, Knöllchen, Bußgelder, Verkehrsstrafe, Verwarnungsgeld, Bußgeldeinnahmen, Parkverstöße, Verkehrsbußgelder
  en: traffic fine, parking fine
  es: multa, multa de tráfico, sanciones de tráfico
  fr: amende, contravention, amendes routières
  it: multa, multe, ?sanzioni, contravvenzioni, sanzionatorie, ?verbali, violazioni codice della strada, infrazioni codice della strada, violazioni CdS
  nl: boete, bekeuring, verkeersboete, parkeerboete, naheffingsaanslagen
  pl: mandat, mandaty, mandaty drogowe, wystawione mandaty
  see: traffic offence

police station:
  de: Polizeiwache, Polizeirevier, Polizeistation, Polizeidienststelle, Polizeiinspektion, Polizeiposten
  en: police station
  es: comisaría
  fr: commissariat, poste de police
  it: commissariato, stazione di polizia, questura, caserma dei carabinieri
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
  de: Wahlkandidat, Wahlbewerber, Kandidatenliste
  en: election candidate
  es: candidaturas electorales, candidaturas
  fr: candidats aux élections
  it: ?candidati, voti di preferenza, candidature, liste e candidati
  nl: kandidatenlijst, voorkeurstemmen, kandidaten
  pl: kandydaci w wyborach, kandydatów
  see: election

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
  de: Beigeordnete, Dezernent, Gemeindevorstand
  en: alderman, deputy mayor
  es: teniente de alcalde, junta de gobierno, equipo de gobierno
  fr: adjoint au maire, échevin
  it: assessore, giunta comunale, assessori
  nl: wethouder, schepencollege, ?schepen
  pl: wiceburmistrz, zastępca prezydenta, zarząd miasta
  see: mayor

council meeting:
  de: Ratssitzung, Gemeinderatssitzung, Ratsprotokolle
  en: council meeting, council minutes
  es: pleno municipal, actas del pleno, plenos
  fr: séance du conseil
  it: sedute del consiglio, sedute consiliari, verbali consiglio
  nl: raadsvergadering, notulen gemeenteraad
  pl: sesja rady, protokół z sesji
  see: city council

administrative procedure:
  de: Verwaltungsverfahren, Dienstleistungskatalog
  en: administrative procedure
  es: procedimiento administrativo, trámites, catálogo de procedimientos, catálogo de trámites
  fr: procédure administrative
  it: procedimento, procedimenti, procedimenti amministrativi
  nl: administratieve procedure, productencatalogus
  pl: postępowanie administracyjne, procedury urzędowe
  see: administrative law, public service

administrative act:
  de: Verwaltungsakt, Verwaltungsentscheidungen, Verordnungen Bürgermeister, Allgemeinverfügung
  en: administrative act
  es: acto administrativo, decretos de alcaldía, resoluciones de alcaldía, bandos, resoluciones administrativas
  fr: acte administratif, arrêté municipal
  it: atti amministrativi, ?ordinanze, determinazioni dirigenziali, determine, determinazioni, ordinanze sindacali, decreti sindacali, provvedimenti dirigenti
  nl: bestuursbesluit, burgemeestersbesluit
  pl: decyzja administracyjna, zarządzenia, zarządzenia burmistrza, zarządzenia prezydenta, wydane decyzje
  see: administrative law, council resolution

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
  pl: dziennik podawczy, korespondencja przychodząca, korespondencja
  see: archive

civil service exam:
  de: Auswahlverfahren
  en: civil service exam
  es: oposiciones, oferta de empleo público, procesos selectivos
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
  it: costo del personale, spese di personale, conto annuale, spesa per il personale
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
  de: Mitarbeiterschulung, Personalentwicklung
  en: staff training
  es: formación del personal
  fr: formation du personnel
  it: formazione del personale
  nl: personeelsopleiding
  pl: szkolenia pracowników
  see: course, staff

official travel:
  de: Dienstreise, Reisekosten
  en: official travel
  es: viajes oficiales
  fr: frais de déplacement
  it: spese di missione, spese di viaggio, missioni, trasferte, viaggi di servizio
  nl: dienstreis, reiskosten
  pl: podróże służbowe, delegacje służbowe, delegacje
  see: expenditure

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
  it: dichiarazione patrimoniale, situazione patrimoniale, redditi amministratori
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
  de: Petition, Bürgerantrag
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
  nl: burgerbudget, burgerbegroting, wijkbudget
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
  de: wichtige Telefonnummern, Telefonverzeichnis, Rufnummern
  en: useful phone numbers
  es: teléfonos de interés, teléfonos útiles
  fr: numéros utiles
  it: numeri utili
  nl: nuttige nummers, telefoongids
  pl: ważne telefony
  see: public service

website visits:
  de: Seitenaufrufe, Zugriffszahlen, Zugriffsstatistik, Webstatistik, Besucher Webseite
  en: website visits, web statistics
  es: visitas a la web, visitas al portal
  fr: fréquentation du site
  it: accessi portale, accessi al sito, visite sito, statistiche sito, pagine visitate
  nl: websitebezoek, paginaweergaven
  pl: odsłony strony, statystyki odwiedzin, odwiedziny strony
  see: web analytics, visitor numbers

satisfaction:
  de: Zufriedenheit, Bürgerzufriedenheit, Zufriedenheit Bürger
  en: satisfaction
  es: satisfacción
  fr: satisfaction
  it: soddisfazione, gradimento
  nl: tevredenheid
  pl: zadowolenie, satysfakcja
  see: customer satisfaction, survey

municipal police:
  de: Ordnungsamt, Stadtpolizei, Gemeindepolizei
  en: municipal police, local police
  es: policía local, policía municipal, guardia urbana
  fr: police municipale
  it: polizia municipale, polizia locale, vigili urbani
  nl: lokale politie, gemeenschapswacht
  pl: straż miejska, straży miejskiej, straż gminna, strażnicy miejscy, strażników miejskich
  see: police

legal appeal:
  de: Rechtsbehelf, Widerspruchsverfahren, Widersprüche, Einsprüche
  en: legal appeal
  es: recurso administrativo, recursos judiciales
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
  nl: urgentieroute, evacuatieroute
  pl: droga ewakuacyjna
  see: evacuation, civil protection

life-saving equipment:
  de: Rettungsring, Rettungsmittel
  en: life-saving equipment, lifebuoy
  es: salvavidas
  fr: bouée de sauvetage
  it: salvagente
  nl: reddingsmiddelen, reddingsboei
  pl: koło ratunkowe, sprzęt ratunkowy
  see: lifeguard, search and rescue

Seveso site:
  de: Störfallbetrieb, Seveso
  en: Seveso site
  es: Seveso, accidentes graves
  fr: Seveso
  it: Seveso, incidente rilevante
  nl: Seveso
  pl: Seveso, zakład dużego ryzyka
  see: hazardous substances
