# Administration, elections, public money, law and emergency services: everyday words.

public office:
  de: Dienststelle, Ämter
  en: public office, government office
  es: oficina pública, dependencias municipales
  fr: bureaux administratifs
  it: uffici pubblici, uffici comunali
  nl: overheidskantoor
  pl: placówka urzędu, urzędów, urzędzie, urzędach
  see: public administration

organisational unit:
  de: Organisationseinheit, Dezernat, Fachämter
  en: organisational unit
  es: unidad orgánica, unidades administrativas, concejalías, áreas municipales
  et: struktuuriüksus
  fr: unité organisationnelle
  it: unità organizzativa, articolazione degli uffici, elenco uffici
  nl: organisatie-eenheid, stadsdiensten
  pl: jednostka organizacyjna, komórka organizacyjna, wydziały urzędu
  see: organisation chart

public institution:
  de: öffentliche Einrichtung
  en: public institution
  es: institución pública
  fr: établissement public
  it: istituzione pubblica
  nl: openbare instelling, publieke instelling
  pl: instytucja publiczna
  see: public administration

central government:
  de: Zentralregierung, Bundesverwaltung
  en: central government
  es: administración central, administración del Estado
  fr: administration centrale
  it: amministrazione centrale
  nl: centrale overheid, federale overheid
  pl: administracja rządowa
  see: government
  broader: government

regional government:
  de: Landesregierung, Landesverwaltung
  en: regional government
  es: gobierno autonómico, gobierno regional, consejo de gobierno
  fr: exécutif régional
  it: giunta regionale
  nl: Vlaamse regering, gedeputeerde staten
  pl: zarząd województwa, urząd marszałkowski
  see: government
  broader: government

county administration:
  de: Landratsamt, Kreisverwaltung
  en: county administration
  es: diputación provincial, cabildo
  fr: conseil départemental
  it: amministrazione provinciale
  nl: provinciebestuur
  pl: starostwo, starostwo powiatowe
  see: county council, county

county council:
  de: Kreistag
  en: county council
  es: pleno de la diputación
  fr: assemblée départementale
  it: consiglio provinciale
  nl: provincieraad
  pl: rada powiatu
  see: county administration

prefecture:
  de: Präfektur, Regierungspräsidium
  en: prefecture
  es: delegación del gobierno
  fr: préfecture
  it: prefettura
  nl: prefectuur
  pl: urząd wojewódzki

governor:
  de: Gouverneur
  en: governor
  es: gobernador
  fr: gouverneur
  it: governatore
  nl: gouverneur
  pl: gubernator
  see: prefect

prefect:
  de: Regierungspräsident, Präfekt
  en: prefect
  es: delegado del gobierno
  fr: préfet
  it: prefetto
  nl: prefect
  pl: wojewoda
  see: governor

state secretary:
  de: Staatssekretär
  en: state secretary
  es: secretario de Estado
  fr: secrétaire d'État
  it: sottosegretario
  nl: staatssecretaris
  pl: sekretarz stanu, wiceminister
  see: ministry

senate:
  de: ?Senat
  el: γερουσία
  en: senate
  es: senado
  fr: sénat
  ga: Seanad
  it: senato
  nl: Eerste Kamer, senaat
  pl: senat
  pt: senado
  ro: senat
  see: parliament, senator, member of parliament
  broader: parliament

senator:
  de: Senator
  en: senator
  es: senador
  fr: sénateur
  it: senatore
  nl: senator
  pl: senator
  see: senate, parliament, member of parliament
  broader: member of parliament

European Parliament:
  de: Europäisches Parlament
  en: European Parliament
  es: Parlamento Europeo
  et: Euroopa Parlament
  fr: Parlement européen
  it: Parlamento europeo
  lt: Europos Parlamentas
  lv: Eiropas Parlaments
  nl: Europees Parlement
  pl: Parlament Europejski
  see: European Union, MEP, European Commission
  broader: parliament

MEP:
  de: Europaabgeordnete
  en: MEP, member of the European Parliament
  es: eurodiputado
  fr: eurodéputé
  it: eurodeputato
  nl: Europarlementariër
  pl: europoseł
  see: European Parliament
  broader: member of parliament

member state:
  de: Mitgliedstaat
  en: member state
  es: Estado miembro
  fr: État membre
  it: Stato membro
  nl: lidstaat, lidstaten, EU-lidstaten
  pl: państwo członkowskie
  see: European Union

politician:
  de: Politiker
  en: politician
  es: políticos
  fr: politicien, personnalité politique
  it: politici
  nl: politicus, politici
  pl: politycy, polityków
  see: councillor

elected official:
  de: Mandatsträger, Amtsträger, Gemeindepolitiker, Kommunalpolitiker, Gewählte
  en: elected official, office holder
  es: cargos electos, cargo público, corporación municipal
  fr: élus
  it: amministratori locali, eletti, amministratori comunali, organi di indirizzo politico, anagrafe degli amministratori
  nl: mandataris, mandatarissen, ambtsdrager
  pl: osoby pełniące funkcje publiczne, samorządowcy, wybrani radni
  see: councillor
  broader: politician

chairperson:
  de: Vorsitzende, Vorsitz
  en: chairperson, chairman
  es: presidencia
  fr: présidence
  it: presidenza
  nl: voorzitter
  pl: przewodniczący

town clerk:
  de: Stadtdirektor, Gemeindeschreiber
  en: town clerk
  es: secretario municipal
  fr: secrétaire de mairie
  it: segretario comunale, segretario generale
  nl: gemeentesecretaris
  pl: sekretarz gminy, sekretarz miasta
  see: senior official
  broader: senior official

treasurer:
  de: Kämmerer, Schatzmeister
  en: treasurer
  es: tesorero
  fr: trésorier
  it: tesoriere
  nl: penningmeester
  pl: skarbnik

village head:
  de: Ortsvorsteher, Ortsbürgermeister
  en: village head
  es: alcalde pedáneo
  fr: maire délégué
  it: prosindaco
  nl: dorpsburgemeester
  pl: sołtys, sołtysi
  see: mayor

spokesperson:
  de: Pressesprecher
  en: spokesperson
  es: portavoz
  fr: porte-parole
  it: portavoce
  nl: woordvoerder
  pl: rzecznik prasowy

press office:
  de: Pressestelle, Presseamt
  en: press office
  es: gabinete de prensa
  fr: service de presse
  it: ufficio stampa
  nl: persdienst
  pl: biuro prasowe
  see: press release

political adviser:
  de: politische Berater
  en: political adviser
  es: personal eventual, personal de confianza, cargos de confianza
  fr: collaborateur de cabinet
  it: uffici di diretta collaborazione
  nl: kabinetsmedewerker
  pl: doradca polityczny
  see pl: gabinet polityczny

committee:
  de: Ausschuss, Ausschüsse, Gremium, Gremien
  en: committee
  es: comité, órgano colegiado
  fr: comité
  it: comitato, commissioni
  nl: comité, commissies
  pl: komitet, komisje
  see: council committee

working group:
  de: Arbeitsgruppe, Arbeitskreis
  en: working group
  es: grupo de trabajo
  fr: groupe de travail
  it: gruppo di lavoro
  nl: werkgroep
  pl: grupa robocza

inquiry committee:
  de: Untersuchungsausschuss
  en: inquiry committee
  es: comisión de investigación
  fr: commission d'enquête
  it: commissione d'inchiesta
  nl: onderzoekscommissie, parlementaire enquête
  pl: komisja śledcza
  broader: committee

meeting:
  de: Sitzung
  en: meeting
  es: reunión
  fr: réunion
  it: riunione, seduta
  nl: vergadering, zitting
  pl: posiedzenie, zebranie
  see: council meeting, minutes of meeting

council information system:
  de: Ratsinformationssystem
  en: council information system
  es: sistema de información del pleno
  fr: portail du conseil municipal
  it: portale del consiglio comunale
  nl: raadsinformatie
  pl: system informacji rady
  see: council resolution, council papers, OParl

council papers:
  de: Beschlussvorlage
  en: council papers
  es: documentación del pleno
  fi: kokousasiakirjat
  fr: documents du conseil
  it: atti del consiglio
  nl: raadsstukken, raadsvoorstel
  pl: projekty uchwał
  see: council information system

OParl:
  de: OParl
  en: OParl
  es: OParl
  fr: OParl
  it: OParl
  nl: OParl
  pl: OParl
  see: council information system
  broader: council information system

council motion:
  de: Fraktionsantrag, Ratsantrag
  en: council motion
  es: moción
  fr: ?motion
  it: mozione
  nl: motie
  pl: wnioski radnych
  see: city council
  broader: council papers

legislative amendment:
  de: Änderungsantrag
  en: legislative amendment
  es: enmienda
  fr: ?amendement
  it: emendamento
  nl: amendement
  pl: poprawka
  see: draft law, amendment of a law

amendment of a law:
  de: Gesetzesänderung
  en: amendment of a law
  es: modificación legislativa
  fr: modification législative
  it: modifica legislativa
  nl: wetswijziging
  pl: nowelizacja
  see: legislative amendment
  broader: legislation

coalition:
  de: Koalition
  en: coalition
  es: coalición
  fr: coalition
  it: coalizione
  nl: coalitie
  pl: koalicja

coalition agreement:
  de: Koalitionsvertrag
  en: coalition agreement
  es: acuerdo de coalición
  fr: accord de gouvernement
  it: accordo di coalizione
  nl: coalitieakkoord, regeerakkoord, bestuursakkoord
  pl: umowa koalicyjna
  see: government programme

government programme:
  de: Regierungsprogramm
  en: government programme
  es: programa de gobierno, plan de gobierno
  fr: programme de gouvernement
  it: programma di mandato, programma di governo
  nl: regeringsprogramma
  pl: program rządu
  see: coalition agreement

opposition party:
  de: Opposition
  en: opposition party
  es: partidos de la oposición
  fr: parti d'opposition
  it: partiti di opposizione
  nl: oppositie
  pl: opozycja
  see: political party
  broader: political party

official diary:
  de: Terminkalender des Bürgermeisters
  en: official diary
  es: agenda institucional, agenda pública, agenda del alcalde
  fr: agenda des élus
  it: agenda degli incontri, agenda del sindaco
  nl: openbare agenda
  pl: kalendarz spotkań, kalendarz burmistrza
  see: lobby meetings

lobby meetings:
  de: Lobbytreffen
  en: lobby meetings
  es: reuniones con lobbies
  fr: rencontres avec les lobbyistes
  it: incontri con i lobbisti
  nl: lobbygesprekken
  pl: spotkania z lobbystami
  see: official diary

public speech:
  de: Redebeitrag, Ansprache
  en: public speech
  es: discurso
  fr: discours
  it: discorso
  nl: toespraak, toespraken
  pl: przemówienie

parliamentary debate:
  de: Debatte, Plenardebatte
  en: parliamentary debate
  es: debate parlamentario
  fr: débat parlementaire
  it: dibattito parlamentare
  nl: debat, Kamerdebat
  pl: debata
  see: parliament, verbatim report

verbatim report:
  de: Plenarprotokoll
  en: verbatim report, Hansard
  es: diario de sesiones
  fr: compte rendu intégral
  it: resoconto stenografico
  nl: woordelijk verslag
  pl: stenogram
  see: parliamentary debate
  broader: minutes of meeting

appointment to office:
  de: Ernennung
  en: appointment to office
  es: nombramiento
  fr: nomination
  it: nomine
  nl: benoeming, aanstelling
  pl: mianowanie

democracy:
  de: Demokratie
  en: democracy
  es: democracia
  fr: démocratie
  it: democrazia
  nl: democratie
  pl: demokracja

rule of law:
  de: Rechtsstaat, Rechtsstaatlichkeit
  en: rule of law
  es: Estado de derecho
  fr: État de droit
  it: Stato di diritto
  nl: rechtsstaat
  pl: praworządność

trust in government:
  de: Institutionenvertrauen
  en: trust in government
  es: confianza en las instituciones
  fr: confiance dans les institutions
  it: fiducia nelle istituzioni
  nl: vertrouwen in de overheid
  pl: zaufanie do instytucji

reform:
  de: Reform
  en: reform
  es: ?reforma
  fr: réforme
  it: riforma
  nl: hervorming
  pl: reforma

honours:
  de: Ehrung, Verdienstorden
  en: honours
  es: condecoración, honores y distinciones
  fr: distinction honorifique
  it: onorificenza, benemerenza
  nl: koninklijke onderscheiding, lintjes
  pl: odznaczenia
  see: award
  broader: award

state visit:
  de: Staatsbesuch
  en: state visit
  es: visita de Estado
  fr: visite d'État
  it: visita di Stato
  nl: staatsbezoek
  pl: wizyta państwowa

cooperation agreement:
  de: Kooperationsvereinbarung, Kooperationsvertrag
  en: cooperation agreement
  es: convenios, convenio de colaboración, convenios firmados, convenios suscritos
  fr: convention de partenariat
  it: protocollo d'intesa, convenzioni
  nl: convenant, samenwerkingsovereenkomst
  pl: porozumienie
  broader: contract

United Nations:
  bg: ООН
  cs: OSN
  de: Vereinte Nationen, UNO
  en: United Nations
  es: Naciones Unidas, ONU
  fr: Nations unies, ONU
  it: Nazioni Unite, ONU
  nl: Verenigde Naties
  pl: ONZ
  pt: ONU, Nações Unidas
  ro: ONU
  sk: OSN
  sl: OZN
  see: international law, treaty
  broader: international organisation

NATO:
  de: NATO
  en: NATO
  es: OTAN
  fr: OTAN
  it: ?NATO
  nl: NAVO
  pl: NATO
  see: armed forces
  broader: international organisation

soldier:
  bg: войник
  cs: voják
  da: soldat
  de: Soldat, Soldaten
  en: soldier
  es: soldado
  et: sõdur, kaitseväelane, kaitseväelase
  fi: sotilas, sotilaat
  fr: soldat
  ga: saighdiúir, saighdiúirí
  hr: vojnik, vojnici
  hu: katona, katonák
  it: soldato, soldati
  lv: karavīrs
  mt: suldat, suldati
  nl: soldaat, soldaten, militairen
  pl: żołnierz
  pt: soldado
  ro: soldat
  sk: vojak
  sl: vojak
  sv: soldater
  see: armed forces, national defence, conscription, navy
  broader: armed forces

navy:
  de: Kriegsmarine, Bundesmarine
  el: ναυτικό
  en: navy
  es: ?armada
  fr: marine nationale
  it: marina militare
  nl: Koninklijke Marine, zeemacht
  pl: marynarka wojenna
  sv: marinen
  see: armed forces, national defence, soldier, conscription
  broader: armed forces

air force:
  de: Luftwaffe
  en: air force
  es: ejército del aire
  fr: armée de l'air
  ga: aerchór
  it: aeronautica militare
  nl: luchtmacht
  pl: siły powietrzne
  see: armed forces
  broader: armed forces

defence spending:
  de: Verteidigungsausgaben, Militärausgaben
  en: defence spending
  es: gasto militar, gasto en defensa
  fr: dépenses militaires
  it: spesa militare
  nl: defensie-uitgaven
  pl: wydatki na obronność
  see: armed forces
  broader: public spending

official certificate:
  de: Bescheinigung
  en: official certificate, attestation
  es: certificado administrativo, certificados emitidos
  fr: attestation
  it: attestazione, certificati rilasciati
  nl: attest
  pl: zaświadczenie

self-declaration:
  de: Eigenerklärung, eidesstattliche Erklärung
  el: υπεύθυνη δήλωση
  en: self-declaration
  es: declaración responsable, declaración jurada
  fr: déclaration sur l'honneur
  it: autocertificazione
  nl: verklaring op eer
  pl: oświadczenie własne

case file:
  de: Akte, Aktenzeichen
  en: case file
  es: expediente, expedientes tramitados
  fr: dossier administratif
  it: fascicolo, pratiche amministrative, pratiche evase
  nl: zaakdossier
  pl: akta sprawy, załatwione sprawy
  see: administrative procedure

submitted:
  general: true
  de: eingereicht
  en: submitted
  es: presentadas
  fr: déposé
  it: presentate
  nl: ingediend
  pl: złożone, złożonych

revoked:
  general: true
  de: widerrufen
  en: revoked
  es: revocado
  fr: révoqué
  it: revocato, revoca
  nl: ingetrokken
  pl: cofnięty

repealed:
  general: true
  de: aufgehoben
  en: repealed
  es: derogado
  fr: abrogé
  it: abrogato
  nl: opgeheven
  pl: uchylony

counter waiting time:
  de: Wartezeit Bürgeramt
  en: counter waiting time
  es: tiempo de espera en oficinas
  fr: attente au guichet
  it: attesa agli sportelli, tempi di attesa sportelli, tempi di attesa anagrafe
  nl: wachttijd loket, wachttijden balie
  pl: kolejki w urzędzie, czas oczekiwania w urzędzie
  see: citizen service office

service charter:
  de: Servicegarantie
  en: service charter
  es: carta de servicios
  fr: charte de service
  it: carta dei servizi
  nl: kwaliteitshandvest
  pl: karta usług
  see: public service

citizen suggestions:
  de: Bürgeranliegen, Anregungen, Bürgervorschläge
  en: citizen suggestions
  es: sugerencias, quejas y sugerencias
  fr: suggestions des citoyens
  it: suggerimenti, reclami e suggerimenti
  nl: suggesties
  pl: wnioski mieszkańców
  see: complaint, defect report
  broader: citizen participation
  see pl: skargi i wnioski

citizens' assembly:
  de: Bürgerrat
  en: citizens' assembly
  es: asamblea ciudadana
  fr: convention citoyenne
  it: assemblea dei cittadini
  nl: burgerberaad
  pl: panel obywatelski
  see: citizen participation, residents' meeting
  see nl: burgerpanel
  broader: citizen participation

residents' meeting:
  da: borgermøde
  de: Bürgerversammlung
  en: residents' meeting
  es: asamblea vecinal
  fi: asukasilta
  fr: réunion publique
  hu: lakossági fórum
  it: assemblea pubblica
  nl: bewonersavond
  pl: zebranie mieszkańców
  see: citizens' assembly, citizen participation, public consultation, petition, participatory budget, citizens' initiative
  broader: citizen participation

freedom of information request:
  de: IFG-Anfrage, Informationsfreiheitsanfrage, Akteneinsicht, Auskunftsanträge, Informationsanfragen
  en: freedom of information request, FOI request
  es: acceso a la información pública, solicitudes de acceso, solicitudes de información, derecho de acceso a la información
  fr: accès aux documents administratifs
  it: accesso civico, accesso agli atti, FOIA, richieste di accesso
  nl: Woo-verzoek, Wob-verzoek, openbaarheid van bestuur
  pl: wniosek o informację publiczną, wnioski o informację publiczną
  see: transparency, open government, freedom of information
  see it: registro degli accessi
  broader: freedom of information

transparency portal:
  de: Transparenzportal
  en: transparency portal
  es: portal de transparencia
  fr: portail de la transparence
  it: amministrazione trasparente
  nl: transparantieportaal
  pl: Biuletyn Informacji Publicznej, BIP
  see: transparency
  see es: publicidad activa

gifts register:
  de: Geschenkeregister, Geschenke Politiker
  en: gifts register
  es: registro de regalos, obsequios, regalos recibidos
  fr: registre des cadeaux
  it: registro dei regali
  nl: geschenkenregister
  pl: rejestr korzyści
  see: transparency

outside activities:
  de: Nebeneinkünfte
  en: outside activities
  es: autorizaciones de compatibilidad, segunda actividad, compatibilidades
  fr: cumul d'activités
  it: incarichi extraistituzionali, incarichi autorizzati
  nl: nevenfuncties, nevenwerkzaamheden
  pl: dodatkowe zatrudnienie
  see: second job

anti-corruption:
  de: Korruptionsbekämpfung, Korruptionsprävention
  en: anti-corruption
  es: anticorrupción
  fr: anticorruption
  it: anticorruzione, prevenzione della corruzione
  nl: corruptiebestrijding
  pl: antykorupcyjny
  see: bribery, corruption
  see es: antifraude

external consultants:
  de: externe Berater, Beraterverträge, Beraterhonorare, Beraterkosten
  en: external consultants
  es: asesores externos
  fr: consultants externes
  it: consulenti e collaboratori, incarichi di consulenza, incarichi esterni, consulenze, consulenti, incarichi di collaborazione, incarichi professionali, incarichi conferiti
  nl: externe inhuur, inhuur derden
  pl: doradcy zewnętrzni, zewnętrzni doradcy
  see: consulting
  broader: consulting
  see de: Beratungsleistungen
  see nl: inhuur
  see pl: usługi doradcze

remuneration of officials:
  de: Amtsbezüge, Aufwandsentschädigung, Politikergehälter
  en: remuneration of officials
  es: retribuciones de altos cargos
  fr: indemnités des élus
  it: compensi amministratori, indennità di carica, indennità amministratori, indennità di funzione
  nl: bezoldiging
  pl: uposażenie
  see: attendance allowance, mayor's salary, councillors' pay, top earners

mayor's salary:
  de: Bürgermeistergehalt
  en: mayor's salary
  es: sueldo del alcalde
  fr: indemnité du maire
  it: compensi sindaco
  nl: salaris burgemeester
  pl: pensja burmistrza, wynagrodzenie burmistrza
  see: remuneration of officials, councillors' pay
  broader: remuneration of officials

councillors' pay:
  de: Vergütung Ratsmitglieder
  en: councillors' pay
  es: salarios concejales, sueldos concejales
  fr: indemnités des conseillers
  it: compensi consiglieri
  nl: raadsvergoeding
  pl: zarobki radnych
  see: remuneration of officials, mayor's salary
  broader: remuneration of officials

performance plan:
  de: Zielvereinbarung
  en: performance plan
  es: plan de objetivos
  fr: contrat d'objectifs
  it: piano della performance
  nl: prestatieplan
  pl: plan działalności
  see: staff appraisal
  see it: PIAO

staff appraisal:
  de: Leistungsbeurteilung, Mitarbeiterbeurteilung
  en: staff appraisal
  es: evaluación del desempeño
  fr: entretien professionnel
  it: valutazione del personale
  nl: functioneringsgesprek, personeelsevaluatie
  pl: ocena pracowników
  see: staff, performance plan

activity report:
  de: Tätigkeitsbericht, Rechenschaftsbericht
  en: activity report
  es: memoria de actividades
  fr: rapport d'activité
  it: relazione sulle attività
  nl: activiteitenverslag
  pl: sprawozdanie z działalności
  broader: annual report

supervisory board:
  de: Aufsichtsrat
  en: supervisory board
  es: consejo de vigilancia
  fr: conseil de surveillance
  it: collegio sindacale
  nl: raad van toezicht, raad van commissarissen
  pl: rada nadzorcza

public shareholdings:
  de: Beteiligungsbericht, städtische Beteiligungen
  en: public shareholdings
  es: sociedades participadas, entes dependientes, empresas participadas
  fr: participations publiques
  it: società partecipate, partecipazioni societarie, enti controllati, partecipate, organismi partecipati
  nl: verbonden partijen, deelnemingen
  pl: udziały w spółkach
  see: public enterprise, municipal company
  see it: enti vigilati

municipal company:
  de: kommunale Unternehmen
  en: municipal company
  es: empresas municipales
  fr: entreprise publique locale
  it: aziende municipalizzate
  nl: gemeentebedrijf
  pl: spółki komunalne, spółki miejskie
  see: public shareholdings, public enterprise
  broader: public enterprise

contract staff:
  de: Tarifbeschäftigte, Vertragsbedienstete
  en: contract staff
  es: personal laboral
  fr: agents contractuels
  it: personale contrattualizzato
  nl: contractueel personeel
  pl: pracownicy kontraktowi
  see: staff
  broader: staff

staff promotion:
  de: Beförderungen im Dienst
  en: staff promotion
  es: promoción interna
  fr: avancement de grade
  it: progressioni di carriera, progressioni verticali
  nl: bevorderingen
  pl: awans
  see: staff

secondment:
  de: Abordnung
  en: secondment
  es: comisión de servicios
  fr: détachement
  it: distacco del personale
  nl: detachering
  pl: oddelegowanie
  see: staff

reserve list:
  de: Bewerberliste
  en: reserve list
  es: bolsa de empleo, bolsas de trabajo
  fr: liste d'aptitude
  it: graduatoria concorso
  nl: wervingsreserve
  pl: lista rezerwowa
  see: civil service exam

vote count:
  de: Stimmenauszählung, Auszählung
  en: vote count
  es: recuento de votos, escrutinio
  fr: dépouillement
  it: spoglio, scrutinio
  nl: stemmentelling
  pl: liczenie głosów
  see: election results
  broader: election results

vote share:
  de: Stimmenanteil
  en: vote share
  es: porcentaje de votos
  fr: part des voix
  it: percentuale di voti
  nl: stemmenpercentage
  pl: odsetek głosów
  see: election results
  broader: election results

first round:
  de: erster Wahlgang
  en: first round
  es: primera vuelta
  fr: premier tour
  it: primo turno
  nl: eerste stemronde
  pl: pierwsza tura
  see: election
  broader: election

party list vote:
  de: Zweitstimme, Listenstimme, Parteistimmen
  en: party list vote
  es: votos a candidaturas, votos por partido
  fr: voix par liste
  it: voti di lista, voti alle liste, voti lista
  nl: lijststemmen
  pl: głosy na listy, głosy na partie
  see: election results
  broader: election results

by-election:
  de: Nachwahl, Ergänzungswahl
  en: by-election
  es: elecciones parciales
  fr: élection partielle
  it: elezioni suppletive
  nl: tussentijdse verkiezing
  pl: wybory uzupełniające
  see: election
  broader: election

senate election:
  de: Senatswahl
  en: senate election
  es: elecciones al Senado
  fr: élections sénatoriales
  it: elezioni Senato
  nl: Eerste Kamerverkiezing
  pl: wybory do senatu
  see: general election
  broader: election

county election:
  de: Kreistagswahl
  en: county election
  es: elecciones al cabildo
  fr: élections départementales, élections cantonales
  it: elezioni provinciali
  nl: provincieraadsverkiezing
  pl: wybory do rad powiatów
  see: election
  broader: election

proxy vote:
  de: Stimmrechtsvollmacht
  en: proxy vote
  es: voto delegado
  fr: vote par procuration
  it: voto per delega
  nl: volmachtstem
  pl: głosowanie przez pełnomocnika
  see: vote
  broader: vote

right to vote:
  de: Wahlrecht, Stimmrecht
  en: right to vote, suffrage
  es: derecho de voto, sufragio
  fr: droit de vote
  it: diritto di voto
  nl: stemrecht, kiesrecht
  pl: prawo wyborcze
  broader: fundamental rights

ballot box:
  de: Wahlurne
  en: ballot box
  es: urna electoral
  fr: urne électorale
  it: urna elettorale
  nl: stembus
  pl: urna wyborcza
  see: polling station

polling card:
  de: Wahlbenachrichtigung, Wahlschein
  en: polling card
  es: tarjeta censal
  fr: carte électorale
  it: tessera elettorale
  nl: stempas
  pl: zawiadomienie o wyborach
  sv: röstkort
  see: vote

campaign spending:
  de: Wahlkampfkosten
  en: campaign spending
  es: gastos electorales
  fr: comptes de campagne
  it: spese elettorali
  nl: verkiezingsuitgaven
  pl: wydatki wyborcze
  see: party financing
  broader: party financing

first-time voters:
  de: Erstwähler, Jungwähler
  en: first-time voters
  es: nuevos votantes
  fr: primo-votants
  it: nuovi elettori
  nl: jonge kiezers
  pl: młodzi wyborcy
  see: electoral roll
  broader: voter

budget estimate:
  de: Haushaltsansatz, Voranschlag
  en: budget estimate, budget plan
  es: presupuesto inicial, créditos iniciales
  fr: budget primitif, budget prévisionnel
  it: bilancio di previsione, bilancio preventivo
  nl: programmabegroting
  pl: plan budżetu, uchwała budżetowa
  see: public budget, revenue, expenditure, municipal budget, budget item
  broader: public budget

consolidated accounts:
  de: Gesamtabschluss, Konzernabschluss
  en: consolidated accounts
  es: presupuesto consolidado, cuentas consolidadas
  fr: comptes consolidés
  it: bilancio consolidato
  nl: geconsolideerde jaarrekening
  pl: bilans skonsolidowany
  see: annual accounts
  broader: annual accounts

treasury:
  de: Stadtkasse, Staatskasse
  en: treasury
  es: tesorería
  fr: trésor public
  it: tesoreria
  nl: schatkist, thesaurie
  pl: kasa miejska
  see: cash balance, financial planning
  see de: Kämmerei
  see pl: skarb państwa

cash balance:
  de: Kassenbestand
  en: cash balance
  es: saldo de caja
  fr: solde de trésorerie
  it: fondo cassa
  nl: kassaldo
  pl: stan kasy
  see: treasury

financial reserves:
  de: Rücklage
  en: financial reserves
  es: fondo de contingencia
  fr: réserves financières
  it: fondo di riserva
  nl: financiële reserves
  pl: rezerwa budżetowa
  see es: remanente de tesorería

budget commitments:
  de: Verpflichtungsermächtigung
  en: budget commitments
  es: gastos comprometidos
  fr: autorisations d'engagement
  it: impegni di spesa
  nl: vastleggingen
  pl: zaangażowanie wydatków
  see: expenditure

carry-over:
  de: Haushaltsreste
  en: carry-over
  es: remanentes de crédito
  fr: restes à réaliser
  it: residui passivi, residui attivi
  nl: overgedragen kredieten
  pl: wydatki niewygasające

supplier payments:
  de: Lieferantenzahlungen, bezahlte Rechnungen
  en: supplier payments
  es: pagos a proveedores, facturas pagadas
  fr: paiements aux fournisseurs
  it: pagamenti ai fornitori, mandati di pagamento, dati sui pagamenti, fatture pagate, fatture liquidate
  nl: betalingen aan leveranciers, inkoopuitgaven, spenddata
  pl: płatności dla dostawców, faktury zapłacone, zapłacone faktury
  see: expenditure, invoice
  see es: registro de facturas
  see it: SIOPE
  broader: public spending

petty cash:
  de: Handkasse
  en: petty cash
  es: anticipos de caja fija, caja fija
  fr: régie d'avances
  it: spese economali, cassa economale
  nl: kleine kas
  pl: kasa podręczna

budget cuts:
  de: Haushaltskürzung, Sparmaßnahmen
  en: budget cuts
  es: recortes presupuestarios
  fr: coupes budgétaires
  it: tagli alla spesa
  nl: bezuiniging
  pl: cięcia budżetowe
  see: austerity
  broader: austerity

austerity:
  de: Sparpolitik
  en: austerity
  es: austeridad
  fr: austérité
  it: austerità
  nl: bezuinigingsbeleid
  pl: polityka oszczędnościowa
  see: budget cuts

spending limit:
  de: Ausgabenobergrenze
  en: spending limit
  es: techo de gasto, regla de gasto
  fr: plafond de dépenses
  it: tetto di spesa
  nl: uitgavenplafond
  pl: reguła wydatkowa
  see: debt brake

debt brake:
  de: Schuldenbremse
  en: debt brake
  es: freno de la deuda
  fr: frein à l'endettement
  it: freno al debito
  nl: schuldenrem
  pl: hamulec zadłużenia
  see: spending limit
  broader: spending limit

investment programme:
  de: Investitionsprogramm, Investitionsplan
  en: investment programme
  es: plan de inversiones
  fr: programme d'investissement
  it: piano degli investimenti
  nl: investeringsprogramma, investeringsplan
  pl: plan inwestycyjny
  see: capital expenditure

government transfers:
  de: Zuweisungen, Schlüsselzuweisung
  en: government transfers
  es: transferencias corrientes
  fr: dotation globale de fonctionnement, dotations de l'État
  it: trasferimenti erariali, trasferimenti correnti
  nl: gemeentefonds, dotaties
  pl: subwencja ogólna
  see: fiscal equalisation

gender budgeting:
  de: Gender Budgeting
  en: gender budgeting
  es: presupuesto de género
  fr: budget genré
  it: bilancio di genere
  nl: genderbegroting
  pl: budżet wrażliwy na płeć

village fund:
  de: Ortsteilbudget
  en: village fund
  es: presupuesto de pedanías
  fr: budget de village
  it: fondo per le frazioni
  nl: dorpsbudget
  pl: fundusz sołecki
  see: participatory budget
  broader: participatory budget

rental income:
  de: Mieteinnahmen, Pachteinnahmen
  en: rental income
  es: ingresos por alquiler
  fr: revenus locatifs
  it: fitti attivi, canoni percepiti
  nl: huurinkomsten
  pl: dochody z najmu
  broader: income

tax revenue:
  bg: данъчни приходи
  cs: daňové příjmy
  da: skatteindtægter
  de: Steueraufkommen, Steuereinnahmen
  el: φορολογικά έσοδα
  en: tax revenue
  es: ingresos tributarios, recaudación tributaria
  et: maksutulu
  fi: verotulot
  fr: recettes fiscales
  hr: porezni prihodi
  hu: adóbevétel
  it: entrate tributarie, gettito
  lt: mokestinės pajamos
  lv: nodokļu ieņēmumi
  nl: belastingopbrengst, belastingontvangsten, belastinginkomsten
  pl: dochody podatkowe, wpływy podatkowe
  pt: receita fiscal
  ro: venituri fiscale
  sk: daňové príjmy
  sl: davčni prihodki
  sv: skatteintäkter
  see: revenue, tax
  broader: revenue

wealth tax:
  de: Vermögensteuer
  en: wealth tax
  es: impuesto sobre el patrimonio
  fr: impôt sur la fortune, ISF
  it: imposta patrimoniale
  nl: vermogensbelasting
  pl: podatek majątkowy
  sv: förmögenhetsskatt
  see: inheritance tax, gift tax
  broader: tax

wage tax:
  de: Lohnsteuer
  en: wage tax
  es: retenciones del trabajo
  fr: impôt sur les salaires
  hr: porez na plaću
  it: ritenute sul lavoro
  nl: loonbelasting, loonheffing, bedrijfsvoorheffing
  pl: podatek od wynagrodzeń
  see: income tax, payroll tax, corporation tax, tax bracket, withholding tax
  broader: income tax

payroll tax:
  de: Lohnsummensteuer
  en: payroll tax
  es: impuesto sobre nóminas
  fr: taxe sur les salaires
  it: imposta sul monte salari
  nl: loonsombelasting
  pl: podatek od funduszu płac
  see: wage tax
  broader: tax

tax surcharge:
  de: Steuerzuschlag, Einkommensteuerzuschlag
  en: tax surcharge
  es: recargo tributario
  fr: centimes additionnels
  it: addizionale IRPEF, addizionale comunale
  nl: opcentiemen, opcenten, aanvullende personenbelasting
  pl: dodatek do podatku
  see: local tax, solidarity surcharge
  broader: tax

solidarity surcharge:
  de: Solidaritätszuschlag
  en: solidarity surcharge
  es: recargo de solidaridad
  fr: contribution de solidarité
  it: contributo di solidarietà
  nl: solidariteitstoeslag
  pl: danina solidarnościowa
  see: tax surcharge
  broader: tax surcharge

second home tax:
  de: Zweitwohnungsteuer, Zweitwohnsitzsteuer
  en: second home tax
  es: impuesto segunda residencia
  fr: taxe sur les résidences secondaires
  it: IMU seconda casa
  nl: forensenbelasting, tweedeverblijfsbelasting
  pl: podatek od drugiego mieszkania
  broader: local tax

vacancy tax:
  de: Leerstandsabgabe
  en: vacancy tax
  es: impuesto viviendas vacías
  fr: taxe sur les logements vacants
  it: tassa case sfitte
  nl: leegstandsheffing, leegstandsbelasting
  pl: podatek od pustostanów
  broader: tax

environmental tax:
  bg: екологична такса
  cs: ekologická daň
  de: Umweltsteuer, Ökosteuer
  en: environmental tax
  es: impuestos ambientales, ecotasa, impuesto ambiental
  fr: taxe environnementale, écotaxe
  it: imposte ambientali
  nl: milieubelasting, milieuheffing
  pl: podatki środowiskowe, opłata środowiskowa
  see: excise duty, energy tax, vehicle tax, fuel tax
  broader: tax

carbon tax:
  bg: въглероден данък
  cs: uhlíková daň
  da: CO2-afgift
  de: CO2-Steuer, CO2-Abgabe
  el: φόρος άνθρακα
  en: carbon tax
  es: impuesto al carbono
  et: süsinikumaks, süsinikumaksu
  fi: hiilivero
  fr: taxe carbone
  ga: cáin charbóin
  hr: porez na ugljik
  hu: karbonadó
  it: tassa sul carbonio
  lt: anglies mokestis
  lv: oglekļa nodoklis
  mt: taxxa fuq il-karbonju
  nl: CO2-heffing
  pl: podatek węglowy
  pt: taxa de carbono
  ro: taxă pe carbon
  sk: uhlíková daň
  sl: ogljični davek
  sv: koldioxidskatt
  see: emissions trading, carbon price, carbon offset
  broader: environmental tax

energy tax:
  da: energiafgift
  de: Energiesteuer
  en: energy tax
  es: impuestos energéticos
  fr: taxe sur l'énergie
  it: imposte sull'energia
  nl: energiebelasting
  pl: podatek energetyczny
  sv: energiskatt
  see: excise duty, electricity tax, environmental tax, vehicle tax, fuel tax
  broader: excise duty

electricity tax:
  de: Stromsteuer
  en: electricity tax
  es: impuesto sobre la electricidad
  fr: taxe sur l'électricité
  it: accisa sull'energia elettrica
  nl: elektriciteitsbelasting
  pl: akcyza na prąd
  see: energy tax
  broader: energy tax

fuel tax:
  de: Mineralölsteuer
  en: fuel tax
  es: impuesto sobre hidrocarburos, impuesto de hidrocarburos
  fi: polttoainevero
  fr: taxe sur les carburants, TICPE, taxe sur carburants
  it: accise carburanti, accisa benzina
  nl: brandstofaccijns
  pl: opłata paliwowa
  see: excise duty, environmental tax, energy tax, vehicle tax
  broader: energy tax

tobacco tax:
  de: Tabaksteuer
  en: tobacco tax
  es: impuesto sobre el tabaco
  fr: taxe sur le tabac, taxe tabac
  it: accisa sui tabacchi
  nl: tabaksaccijns
  pl: akcyza tytoniowa
  see: excise duty
  broader: excise duty

gambling tax:
  de: Glücksspielabgabe
  en: gambling tax
  es: impuesto sobre el juego
  fr: taxe sur les jeux
  it: imposta sui giochi
  nl: kansspelbelasting
  pl: podatek od gier
  see de: Wettsteuer
  broader: tax

agricultural tax:
  de: Grundsteuer A
  en: agricultural tax
  es: IBI rústica
  fr: taxe foncière non bâti
  it: IMU terreni agricoli
  nl: belasting op landbouwgrond
  pl: podatek rolny
  see: property tax
  broader: property tax

sewage charge:
  de: Abwassergebühr
  en: sewage charge
  es: tasa de alcantarillado, canon de saneamiento
  fr: redevance d'assainissement
  it: canone di fognatura
  nl: rioolheffing, zuiveringsheffing
  pl: opłata za ścieki
  broader: fee

public space charge:
  de: Sondernutzungsgebühr
  en: public space charge
  es: tasa de ocupación de vía
  fr: droits de voirie
  it: TOSAP, COSAP, canone unico
  nl: precariobelasting
  pl: opłata za zajęcie pasa
  see: street occupation permit
  broader: fee

administrative fee:
  de: Verwaltungsgebühr
  en: administrative fee
  es: tasas administrativas
  fr: frais administratifs
  it: diritti di segreteria
  nl: retributie
  pl: opłata administracyjna
  see: fee
  broader: fee

direct taxes:
  de: direkte Steuern
  en: direct taxes
  es: impuestos directos
  fr: impôts directs
  it: imposte dirette
  nl: directe belastingen
  pl: podatki bezpośrednie
  see: tax
  broader: tax

indirect taxes:
  de: indirekte Steuern
  en: indirect taxes
  es: impuestos indirectos
  fr: impôts indirects
  it: imposte indirette
  nl: indirecte belastingen
  pl: podatki pośrednie
  see: tax
  broader: tax

tax assessment:
  da: årsopgørelse
  de: Steuerbescheid, Veranlagung
  en: tax assessment
  es: liquidación tributaria
  fi: verotuspäätös, verotuspäätöksen
  fr: avis d'imposition
  it: avviso di accertamento
  nl: belastingaanslag, aanslagbiljet
  pl: decyzja podatkowa
  sv: skattebesked
  see: tax return, tax adviser, tax refund

tax collection:
  de: Steuererhebung
  en: tax collection
  es: recaudación de impuestos
  fr: recouvrement de l'impôt
  it: riscossione tributi
  nl: belastinginning, invordering
  pl: pobór podatków
  see: enforced collection
  see es: gestión tributaria

enforced collection:
  de: Steuervollstreckung
  en: enforced collection
  es: recaudación ejecutiva, vía ejecutiva
  fr: recouvrement forcé
  it: riscossione coattiva
  nl: dwanginvordering
  pl: egzekucja podatkowa
  see: tax collection
  broader: tax collection

tax remission:
  de: Steuererlass
  en: tax remission
  es: condonación
  fr: remise gracieuse
  it: condono fiscale
  nl: kwijtschelding
  pl: umorzenie podatku, umorzenia
  see: tax relief
  broader: tax relief

tax deduction:
  de: Steuerabzug
  en: tax deduction
  es: desgravación
  fr: déduction fiscale
  it: detrazioni, deduzioni
  nl: aftrekpost, belastingaftrek
  pl: odliczenia podatkowe
  see: tax relief, tax-free allowance
  broader: tax relief

tax-free allowance:
  de: Freibetrag
  en: tax-free allowance
  es: mínimo exento
  fr: abattement fiscal
  it: franchigia fiscale
  nl: belastingvrije som
  pl: kwota wolna
  see: tax deduction
  broader: tax relief

tax credit:
  de: Steuergutschrift
  en: tax credit
  es: crédito fiscal
  fr: crédit d'impôt, crédits d'impôt
  ga: creidmheas cánach
  it: credito d'imposta
  mt: kreditu ta' taxxa, tax credit
  nl: heffingskorting, belastingkrediet
  pl: kredyt podatkowy
  see: tax relief, tax exemption
  broader: tax relief

tax calendar:
  de: Steuertermine
  en: tax calendar
  es: calendario fiscal, calendario del contribuyente
  fr: calendrier fiscal
  it: scadenze fiscali
  nl: belastingkalender
  pl: terminy podatkowe

tax bylaw:
  de: Steuersatzung
  en: tax bylaw
  es: ordenanzas fiscales
  fr: règlement-taxe
  it: regolamento tributi
  nl: belastingverordening, belastingreglement
  pl: uchwała podatkowa
  see: local tax
  see de: Gebührensatzung
  broader: local bylaw

bidder:
  de: Bieter
  en: bidder, tenderer
  es: licitador
  fr: soumissionnaire
  it: offerente
  nl: inschrijver
  pl: oferent
  see: call for tenders

contractor:
  cs: vítězný dodavatel
  de: Auftragnehmer
  en: contractor, winning bidder
  es: contratista, adjudicatario, empresas adjudicatarias
  fr: titulaire du marché, attributaire
  hu: nyertes ajánlattevő
  it: aggiudicatario, appaltatore, ditte aggiudicatarie, affidatari
  lt: pirkimo laimėtojas
  nl: opdrachtnemer
  pl: wykonawca, zwycięzcy przetargów
  pt: adjudicatário
  sk: úspešný uchádzač
  sl: izbrani ponudnik
  see: contract award, direct award

open procedure:
  de: offenes Verfahren
  en: open procedure
  es: procedimiento abierto
  fr: appel d'offres ouvert
  it: procedura aperta
  nl: openbare procedure
  pl: przetarg nieograniczony
  see: call for tenders
  broader: call for tenders

restricted procedure:
  de: beschränkte Ausschreibung
  en: restricted procedure
  es: procedimiento restringido
  fr: appel d'offres restreint
  it: procedura ristretta
  nl: niet-openbare procedure
  pl: przetarg ograniczony
  see: call for tenders
  broader: call for tenders

tender documents:
  da: udbudsmateriale
  de: Vergabeunterlagen
  en: tender documents
  es: pliegos, pliego de condiciones, ?pliego
  fr: dossier de consultation
  it: capitolato
  nl: aanbestedingsdocumenten, ?bestek
  pl: SWZ, SIWZ
  pt: caderno de encargos
  sl: razpisna dokumentacija
  see: call for tenders
  broader: call for tenders
  see de: Leistungsverzeichnis

award criteria:
  de: Zuschlagskriterien
  en: award criteria
  es: criterios de adjudicación
  fr: critères d'attribution
  it: criteri di aggiudicazione
  nl: gunningscriteria
  pl: kryteria oceny ofert

works contract:
  de: Bauauftrag, Bauaufträge
  en: works contract
  es: contrato de obras
  fr: marché de travaux
  it: appalto di lavori
  nl: opdracht voor werken
  pl: zamówienie na roboty budowlane
  see: public procurement
  broader: public procurement

service contract:
  de: Dienstleistungsauftrag
  en: service contract
  es: contrato de servicios
  fr: marché de services
  it: appalto di servizi
  nl: opdracht voor diensten
  pl: zamówienie na usługi
  see: public procurement
  broader: public procurement

supply contract:
  de: Lieferauftrag
  en: supply contract
  es: contrato de suministro
  fr: marché de fournitures
  it: appalto di forniture
  nl: opdracht voor leveringen
  pl: zamówienie na dostawy
  see: public procurement
  broader: public procurement

emergency contract:
  de: Dringlichkeitsvergabe
  en: emergency contract
  es: contratos de emergencia
  fr: marché d'urgence
  it: somma urgenza
  nl: spoedopdracht
  pl: zamówienie w trybie pilnym
  see: public procurement
  broader: public procurement

green procurement:
  de: nachhaltige Beschaffung
  en: green procurement
  es: compra pública verde
  fr: achats durables
  it: acquisti verdi
  nl: duurzaam inkopen
  pl: zielone zamówienia
  see: public procurement
  broader: public procurement

e-procurement:
  de: E-Vergabe, Vergabeplattform
  en: e-procurement
  es: licitación electrónica
  fr: marchés publics électroniques
  it: mercato elettronico
  nl: elektronisch aanbesteden
  pl: e-zamówienia
  see: public procurement
  broader: public procurement
  see fr: profil d'acheteur
  see it: MEPA

central purchasing body:
  de: zentrale Beschaffungsstelle
  en: central purchasing body
  es: central de contratación, central de compras
  fr: centrale d'achat
  it: centrale di committenza
  nl: aankoopcentrale
  pl: centralny zamawiający
  pt: central de compras
  see: purchasing

supplier register:
  de: Lieferantenverzeichnis, Lieferantenliste
  en: supplier register
  es: registro de licitadores, lista de proveedores
  fr: registre des fournisseurs
  it: albo fornitori, elenco fornitori, elenco operatori economici
  nl: leverancierslijst
  pl: wykaz dostawców
  see: supplier

expression of interest:
  de: Interessenbekundung
  en: expression of interest
  es: manifestación de interés
  fr: manifestation d'intérêt
  it: manifestazione di interesse
  nl: belangstellingsregistratie
  pl: wyrażenie zainteresowania

unfinished public works:
  de: Investitionsruine, unvollendete Bauwerke, Bauruinen
  en: unfinished public works
  es: obras inacabadas
  fr: ouvrages inachevés
  it: opere incompiute
  nl: onvoltooide werken
  pl: niedokończone inwestycje
  see: public works

funding programme:
  de: Förderprogramm, Förderrichtlinie
  en: funding programme
  es: programa de ayudas
  fr: dispositif d'aide
  it: programma di finanziamento
  nl: subsidieregeling
  pl: program dotacyjny
  see: subsidy
  broader: subsidy

funded projects:
  de: geförderte Projekte, Förderprojekte
  en: funded projects
  es: proyectos financiados, proyectos subvencionados
  fr: projets financés
  it: progetti finanziati
  nl: gesubsidieerde projecten
  pl: projekty dofinansowane
  see: subsidy

grants awarded:
  de: Zuwendungsbericht, Zuwendungsdatenbank, Förderbescheide
  en: grants awarded, grant register
  es: subvenciones concedidas, subvenciones nominativas, ayudas concedidas
  fr: subventions versées, subventions attribuées
  it: sovvenzioni e contributi, vantaggi economici, contributi concessi, atti di concessione, contributi erogati
  nl: subsidieregister, verleende subsidies, subsidieverstrekkingen, verstrekte subsidies, toegekende subsidies
  pl: udzielone dotacje
  see: subsidy
  broader: subsidy

ERDF:
  de: EFRE
  en: ERDF, European Regional Development Fund
  es: FEDER, fondos FEDER
  fi: EAKR
  fr: FEDER
  it: FESR
  nl: EFRO
  pl: EFRR
  pt: FEDER
  see: EU funds, structural funds, recovery and resilience plan, European Social Fund, Horizon Europe
  broader: structural funds

EAFRD:
  de: ELER
  en: EAFRD
  es: FEADER
  fr: FEADER
  it: FEASR
  nl: ELFPO
  pl: EFRROW
  see: EU funds, rural development
  broader: EU funds

cohesion policy:
  de: Kohäsionspolitik
  en: cohesion policy
  es: política de cohesión
  fr: politique de cohésion
  it: politiche di coesione
  nl: cohesiebeleid
  pl: polityka spójności
  see: EU funds, Cohesion Fund, structural funds

Cohesion Fund:
  de: Kohäsionsfonds
  en: Cohesion Fund
  es: Fondo de Cohesión
  fr: Fonds de cohésion
  it: fondo di coesione
  nl: Cohesiefonds
  pl: Fundusz Spójności
  see: cohesion policy
  broader: structural funds

operational programme:
  de: operationelles Programm
  en: operational programme
  es: programa operativo
  fr: programme opérationnel
  it: programma operativo
  nl: operationeel programma
  pl: program operacyjny
  see: EU funds
  broader: EU funds

Interreg:
  de: Interreg
  en: Interreg
  es: Interreg
  fr: Interreg
  hr: Interreg
  it: Interreg
  nl: Interreg
  pl: Interreg
  pt: Interreg
  sl: Interreg
  sv: Interreg
  see: EU funds, border region, cross-border cooperation
  broader: EU funds

Just Transition Fund:
  de: Fonds für gerechten Übergang
  en: Just Transition Fund
  es: Fondo de Transición Justa
  fr: Fonds de transition juste
  it: Fondo transizione giusta
  nl: Fonds rechtvaardige transitie
  pl: Fundusz Sprawiedliwej Transformacji
  see: EU funds
  broader: EU funds

local action group:
  de: lokale Aktionsgruppe
  en: local action group
  es: grupo de acción local
  fr: groupe d'action locale
  it: gruppo di azione locale, GAL
  lt: VVG
  nl: plaatselijke actiegroep
  pl: lokalna grupa działania
  ro: GAL
  see: rural development, rural area, rural

environmental permit:
  da: miljøgodkendelse
  de: Umweltgenehmigung, immissionsschutzrechtliche Genehmigung
  el: περιβαλλοντική αδειοδότηση
  en: environmental permit
  es: autorización ambiental, licencia ambiental
  et: keskkonnaluba, keskkonnaloa
  fi: ympäristölupa, ympäristöluvan
  fr: autorisation environnementale
  it: autorizzazione ambientale, autorizzazione integrata ambientale, AUA, autorizzazione unica ambientale
  nl: milieuvergunning, omgevingsvergunning milieu
  pl: pozwolenie zintegrowane, decyzja środowiskowa, pozwolenia środowiskowe
  pt: licenciamento ambiental, licença ambiental
  ro: autorizație de mediu
  sl: okoljevarstveno dovoljenje
  sv: miljötillstånd
  see: permit, industrial emissions, pollutant release register
  broader: permit

demolition permit:
  de: Abbruchgenehmigung, Abrissgenehmigung
  en: demolition permit
  es: licencia de derribo, licencia de demolición
  fi: purkulupa, purkuluvan
  fr: permis de démolir
  it: permesso di demolizione
  nl: sloopvergunning
  pl: pozwolenie na rozbiórkę
  sv: rivningslov
  see: demolition, construction waste
  see nl: sloopmelding
  broader: permit

felling permit:
  de: Fällgenehmigung
  en: felling permit
  es: autorización de tala
  fr: autorisation d'abattage
  hu: fakivágási engedély
  it: autorizzazione abbattimento alberi
  nl: kapvergunning, kapmachtiging
  pl: zezwolenie na wycinkę
  see: tree felling, tree
  broader: permit

firearms licence:
  bg: разрешително за оръжие
  cs: zbrojní průkaz
  da: våbentilladelse
  de: Waffenschein, Waffenbesitzkarte
  el: άδεια οπλοφορίας
  en: firearms licence, gun licence
  es: licencia de armas
  et: relvaluba, relvaloa
  fi: aselupa, aseluvan
  fr: permis de port d'arme
  ga: ceadúnas arm tine
  hr: oružni list
  hu: fegyvertartási engedély
  it: porto d'armi
  lt: leidimas ginklui
  lv: ieroča atļauja
  mt: liċenzja tal-armi
  nl: wapenvergunning
  pl: pozwolenie na broń
  pt: licença de arma
  ro: permis de armă
  sk: zbrojný preukaz
  sl: orožni list
  sv: vapenlicens, vapenlicenser
  see: weapon, firearm, ammunition
  broader: permit

circular letter:
  de: Rundschreiben, Runderlass
  en: circular letter
  es: circulares
  fr: ?circulaire
  it: circolari
  nl: omzendbrief
  pl: okólnik

legal opinion:
  de: Rechtsgutachten
  en: legal opinion
  es: dictamen, informe jurídico
  fr: avis juridique
  it: parere legale
  nl: rechtsadvies
  pl: opinia prawna
  broader: expert opinion

consolidated text:
  de: konsolidierte Fassung
  en: consolidated text
  es: texto consolidado, texto refundido
  fr: version consolidée
  it: testo unico
  nl: geconsolideerde tekst
  pl: tekst jednolity
  see: legislation
  broader: legislation

infringement procedure:
  de: Vertragsverletzungsverfahren
  en: infringement procedure
  es: procedimiento de infracción
  fr: procédure d'infraction
  it: procedura di infrazione
  nl: inbreukprocedure
  pl: postępowanie o naruszenie
  see: EU law
  broader: legal proceedings

violation:
  de: Verstoß, Verstöße
  en: violation, infringement
  es: infracción
  fr: infraction
  it: violazione, infrazione
  nl: overtreding, inbreuk
  pl: naruszenie
  see: administrative offence

police checks:
  de: Polizeikontrolle
  en: police checks
  es: controles policiales
  fr: contrôle de police
  it: controlli di polizia
  nl: politiecontrole
  pl: kontrole policyjne
  see: police operation
  broader: police operation

courthouse:
  de: Gerichtsgebäude, Justizzentrum
  en: courthouse
  es: sede judicial, palacio de justicia
  et: kohtumaja
  fr: palais de justice
  it: palazzo di giustizia
  nl: gerechtsgebouw, justitiepaleis
  pl: budynek sądu
  see: court
  broader: court

judicial district:
  de: Gerichtsbezirk
  en: judicial district
  es: partido judicial
  fr: ressort judiciaire
  it: circondario giudiziario
  nl: gerechtelijk arrondissement
  pl: okręg sądowy
  pt: comarca
  see: court

district court:
  bg: районен съд
  cs: okresní soud
  da: byret
  de: Amtsgericht, Bezirksgericht
  el: πρωτοδικείο
  en: district court
  es: juzgado de primera instancia
  et: maakohus
  fi: käräjäoikeus
  fr: tribunal judiciaire, tribunal d'instance
  hr: općinski sud
  hu: járásbíróság
  it: tribunale ordinario
  nl: kantongerecht, rechtbank van eerste aanleg
  pl: sąd rejonowy
  sk: okresný súd
  sv: tingsrätt
  see: court, judiciary, court of appeal
  broader: court

Council of State:
  de: Staatsrat
  en: Council of State
  es: Consejo de Estado
  fr: Conseil d'État
  it: Consiglio di Stato
  nl: Raad van State
  pl: Rada Stanu

family court:
  de: Familiengericht
  en: family court
  es: juzgado de familia
  fr: juge aux affaires familiales
  it: tribunale della famiglia
  nl: familierechtbank
  pl: sąd rodzinny
  see: court
  broader: court

commercial court:
  de: Handelsgericht
  en: commercial court
  es: juzgado de lo mercantil
  fr: tribunal de commerce
  it: tribunale delle imprese
  nl: ondernemingsrechtbank
  pl: sąd gospodarczy
  see: court
  broader: court

tax court:
  de: Finanzgericht
  en: tax court
  es: tribunal económico-administrativo
  fr: juridiction fiscale
  it: commissione tributaria
  nl: belastingrechter
  pl: sąd podatkowy
  see: court, tax litigation
  broader: court

tax litigation:
  de: Steuerstreit
  en: tax litigation
  es: litigios tributarios
  fr: contentieux fiscal
  it: contenzioso tributario
  nl: belastinggeschil
  pl: spory podatkowe
  see: tax court
  broader: lawsuit

sworn translator:
  bg: заклет преводач
  cs: soudní překladatel
  da: translatør
  de: vereidigte Übersetzer
  en: sworn translator
  es: traductor jurado
  fr: traducteur assermenté
  hr: sudski tumač
  it: traduttore giurato
  nl: beëdigd vertaler
  pl: tłumacz przysięgły
  pt: tradutor ajuramentado
  ro: traducător autorizat
  sk: súdny prekladateľ
  sl: sodni tolmač
  see: translation

defendant:
  de: Angeklagte, Beklagte
  en: defendant
  es: acusado
  fr: ?prévenu
  it: imputato
  nl: beklaagde, gedaagde
  pl: oskarżony, pozwany

plaintiff:
  de: Kläger
  en: plaintiff
  es: parte demandante
  fr: plaignant
  it: ricorrente
  nl: eiser
  pl: strona powodowa

court hearing:
  da: retsmøde
  de: Gerichtsverhandlung
  en: court hearing
  es: vista judicial, señalamientos
  fr: audience judiciaire
  ga: éisteacht cúirte
  hr: sudska rasprava
  hu: tárgyalás bíróságon
  it: udienza
  nl: rechtszitting, terechtzitting
  pl: rozprawa sądowa, wokanda
  sl: sodna obravnava
  see: legal proceedings
  broader: legal proceedings

criminal proceedings:
  da: straffesag
  de: Strafverfahren
  en: criminal proceedings
  es: proceso penal, asuntos penales
  et: kriminaalmenetlus
  fi: rikosjuttu
  fr: procédure pénale, affaires pénales
  hu: büntetőeljárás, büntetőper
  it: procedimenti penali, processo penale
  lt: baudžiamoji byla
  lv: krimināllieta
  nl: strafzaak, strafzaken
  pl: postępowanie karne, sprawy karne
  pt: processo penal
  ro: dosar penal
  see: legal proceedings, criminal law, public prosecutor
  broader: legal proceedings

civil proceedings:
  bg: граждански процес
  de: Zivilverfahren, Zivilsachen
  en: civil proceedings
  es: proceso civil, asuntos civiles
  fr: procédure civile, affaires civiles
  it: procedimenti civili, processo civile
  nl: civiele zaken
  pl: postępowanie cywilne, sprawy cywilne
  see: legal proceedings
  broader: legal proceedings

length of proceedings:
  de: Verfahrensdauer
  en: length of proceedings
  es: duración de los procedimientos
  fr: durée des procédures
  it: durata dei processi
  nl: doorlooptijd rechtszaken
  pl: czas trwania postępowań
  see: legal proceedings

foreclosure:
  da: tvangsauktion
  de: Hypothekenvollstreckung, Zwangsversteigerung
  en: foreclosure
  es: ejecución hipotecaria
  fi: pakkohuutokauppa
  fr: saisie immobilière
  it: esecuzioni immobiliari
  nl: executieverkoop
  pl: egzekucja z nieruchomości, licytacja komornicza
  sv: exekutiv auktion, exekutiv försäljning
  see: debt enforcement, property auction, bailiff, debt collection
  broader: debt enforcement

prison sentence:
  de: Freiheitsstrafe, Haftstrafe
  en: prison sentence, imprisonment
  es: pena de prisión
  fi: linnatuomio, vankeus, vankeuden
  fr: peine de prison, emprisonnement
  it: pena detentiva, reclusione
  nl: gevangenisstraf
  pl: pozbawienie wolności
  see: punishment
  broader: punishment

probation:
  de: Bewährungshilfe, Bewährung
  en: probation
  es: libertad vigilada
  fr: probation
  it: messa alla prova, libertà vigilata
  nl: reclassering, probatie
  pl: kurator sądowy, dozór kuratora
  see: parole, suspended sentence, offender reintegration

parole:
  de: bedingte Entlassung
  en: parole, conditional release
  es: libertad condicional
  fr: libération conditionnelle
  it: liberazione condizionale
  nl: voorwaardelijke invrijheidstelling
  pl: warunkowe zwolnienie
  see: probation

electronic tagging:
  de: elektronische Fußfessel
  en: electronic tagging
  es: pulsera telemática
  fr: bracelet électronique
  it: braccialetto elettronico
  nl: enkelband, elektronisch toezicht
  pl: dozór elektroniczny

prison officer:
  de: Justizvollzugsbeamte
  en: prison officer
  es: funcionario de prisiones
  fr: surveillant pénitentiaire
  it: polizia penitenziaria
  nl: cipier
  pl: służba więzienna
  see: prison

young offender institution:
  de: Jugendstrafanstalt, Jugendarrest
  en: young offender institution
  es: centro de internamiento de menores
  fr: centre éducatif fermé
  it: istituto penale per minorenni
  nl: jeugdgevangenis
  pl: zakład poprawczy
  see: juvenile justice
  broader: prison

offender:
  bg: престъпник
  cs: zločinec, zločinci
  de: Täter, Straftäter
  en: offender, perpetrator
  es: delincuente, infractor
  et: kurjategija
  fr: délinquant
  ga: coirpeach
  hr: zločinac, zločinca
  hu: bűnöző
  it: autori di reato
  lt: nusikaltėlis
  lv: noziedznieks
  nl: dader
  pl: sprawca, przestępca
  pt: criminoso
  ro: infractor
  sk: zločinec, zločinci
  sv: brottsling, förbrytare
  see: crime suspect, crime

crime report:
  da: politianmeldelse
  de: Strafanzeige
  en: crime report
  es: denuncias
  fi: rikosilmoitus, rikosilmoituksen
  fr: dépôt de plainte
  it: querela
  nl: aangifte politie
  pl: zawiadomienie o przestępstwie
  sv: polisanmälan
  see: crime, reported crime, police, police station, municipal police, gendarmerie

reported crime:
  de: erfasste Straftaten
  en: reported crime, recorded crime
  es: delitos conocidos
  fr: faits constatés
  it: delitti denunciati
  nl: geregistreerde misdrijven
  pl: przestępstwa stwierdzone
  see: crime report, crime
  broader: crime

wanted person:
  cs: hledané osoby
  da: eftersøgt
  de: Fahndung
  el: καταζητούμενος
  en: wanted person
  es: fugitivos, persona buscada
  et: tagaotsitav
  fr: personnes recherchées
  hu: körözött személy
  it: latitanti, ricercati
  lt: ieškomas asmuo, ieškomi asmenys
  lv: meklēšanā izsludināta persona
  nl: opsporingsbericht
  pl: osoby poszukiwane, list gończy, poszukiwani
  ro: persoană urmărită, persoane căutate
  sk: hľadaná osoba
  sl: iskana oseba
  see: missing person

violence:
  bg: насилие
  de: Gewalt
  en: violence
  es: violencia
  fr: violence
  hr: nasilje
  it: violenza
  lt: smurtas
  lv: vardarbība
  nl: geweld
  pl: przemoc
  sl: nasilje
  see: violent crime, domestic violence, violence against women, women's shelter

property crime:
  de: Eigentumsdelikt, Vermögensdelikt
  en: property crime
  es: delitos contra el patrimonio
  fr: atteintes aux biens
  it: reati contro il patrimonio
  nl: vermogensdelict, vermogensmisdrijven
  pl: przestępstwa przeciwko mieniu
  see: theft
  broader: crime

economic crime:
  de: Wirtschaftskriminalität
  en: economic crime
  es: delitos económicos
  fi: talousrikos
  fr: délinquance économique
  it: criminalità economica
  nl: economische criminaliteit
  pl: przestępstwa gospodarcze
  sv: ekonomisk brottslighet
  see: fraud
  broader: crime

embezzlement:
  de: Veruntreuung, Unterschlagung
  en: embezzlement
  es: malversación
  fi: kavallus
  fr: détournement de fonds
  it: peculato, appropriazione indebita
  nl: verduistering
  pl: sprzeniewierzenie
  see: fraud
  broader: economic crime

forgery:
  de: Urkundenfälschung
  en: forgery
  es: falsedad documental
  fr: faux en écriture
  it: falso documentale
  nl: valsheid in geschrifte
  pl: fałszerstwo
  see: document authenticity
  broader: crime

stalking:
  de: Stalking, Nachstellung
  en: stalking
  es: acecho
  fr: harcèlement obsessionnel
  it: stalking, atti persecutori
  nl: stalking, belaging
  pl: stalking, nękanie
  broader: crime

antisocial behaviour:
  de: Ordnungsstörung
  en: antisocial behaviour, public nuisance
  es: incivismo
  fr: incivilités
  it: comportamenti antisociali
  nl: overlast
  pl: zakłócanie porządku
  see: public order, disturbance of the peace

disturbance of the peace:
  de: Ruhestörung
  en: disturbance of the peace
  es: molestias vecinales
  fr: tapage, tapage nocturne
  it: disturbo della quiete, schiamazzi
  nl: burengerucht
  pl: zakłócanie ciszy
  see: antisocial behaviour, noise, noise map, road noise, noise measurement, noise complaint
  broader: antisocial behaviour

riot:
  de: Krawall, Ausschreitungen
  en: riot
  es: disturbios
  fr: émeute
  it: sommossa
  nl: rellen
  pl: zamieszki
  see: public order

shooting incident:
  da: skyderi
  de: Schießerei, Schusswaffengebrauch
  en: shooting incident
  es: tiroteo
  fr: fusillade
  it: sparatoria
  nl: schietpartij, schietincident
  pl: strzelanina
  sv: skjutningar
  see: violent crime
  broader: violent crime

xenophobia:
  de: Fremdenfeindlichkeit
  en: xenophobia
  es: xenofobia
  fr: xénophobie
  it: xenofobia
  nl: xenofobie
  pl: ksenofobia
  pt: xenofobia
  see: racism, discrimination
  broader: discrimination

antisemitism:
  de: Antisemitismus
  en: antisemitism
  es: antisemitismo
  fr: antisémitisme
  it: antisemitismo
  nl: antisemitisme
  pl: antysemityzm
  see: hate crime, discrimination
  broader: discrimination

right-wing extremism:
  de: Rechtsextremismus
  en: right-wing extremism
  es: extrema derecha
  fr: extrême droite
  it: estrema destra
  nl: rechts-extremisme
  pl: skrajna prawica
  see: extremism
  broader: extremism

police officer:
  de: Polizist, Polizeibeamte
  en: police officer, policeman
  es: agente de policía, efectivos policiales
  fr: policier
  it: poliziotto, agenti di polizia
  nl: politieagent, politiepersoneel
  pl: policjant, policjanci
  see: police
  broader: police

community police officer:
  de: Kontaktbereichsbeamte
  en: community police officer
  es: policía de barrio
  fr: police de proximité
  it: vigile di quartiere
  nl: wijkagent, wijkinspecteur
  pl: dzielnicowy
  see: police
  broader: police officer

police district:
  de: Polizeibezirk, Polizeiabschnitt
  en: police district
  es: distrito policial
  fr: circonscription de police
  it: distretto di polizia
  nl: politiezone, politieregio
  pl: rejon policji
  see: police

gendarmerie:
  de: Gendarmerie
  en: gendarmerie
  es: Guardia Civil
  fr: gendarmerie, gendarme
  it: carabinieri
  nl: marechaussee
  pl: żandarmeria
  ro: jandarmerie, jandarmi
  see: police, police station, crime report, municipal police
  broader: police

traffic police:
  de: Verkehrspolizei
  en: traffic police
  es: policía de tráfico
  fr: police de la route
  it: polizia stradale
  nl: verkeerspolitie, wegpolitie
  pl: policja drogowa, drogówka
  see: police
  broader: police

border guard:
  de: Grenzpolizei, Grenzschutz
  en: border guard
  es: policía de fronteras
  fr: police aux frontières
  it: polizia di frontiera
  nl: grenspolitie, grenswacht
  pl: straż graniczna
  see: border control

patrol:
  de: Polizeistreife
  en: patrol
  es: patrulla
  fr: patrouille
  it: pattuglia
  nl: patrouille
  pl: patrol

intelligence service:
  cs: zpravodajská služba, tajná služba, rozvědka, zpravodajských služeb
  da: efterretningstjeneste
  de: Geheimdienst, Nachrichtendienst
  el: μυστικές υπηρεσίες
  en: intelligence service, secret service
  es: servicio de inteligencia, servicios secretos
  et: luureteenistus
  fi: tiedustelupalvelu
  fr: services de renseignement, service de renseignement, services secrets
  hr: obavještajna služba
  hu: titkosszolgálat, titkosszolgálatok
  it: servizi segreti, servizi di intelligence
  lt: žvalgybos tarnyba
  lv: izlūkdienests
  nl: inlichtingendienst, geheime dienst
  pl: służby specjalne
  pt: serviços secretos
  ro: servicii secrete, servicii de informații
  sk: spravodajská služba, tajná služba, rozviedka, spravodajských služieb
  sl: obveščevalna služba
  sv: underrättelsetjänst
  see: espionage, industrial espionage
  see de: Verfassungsschutz

neighbourhood watch:
  de: Nachbarschaftswache
  en: neighbourhood watch
  es: vigilancia vecinal
  et: naabrivalve
  fr: voisins vigilants
  ga: faire comharsanachta
  it: controllo del vicinato, controllo di vicinato
  lt: saugi kaimynystė
  nl: buurtpreventie, buurtinformatienetwerk
  pl: straż sąsiedzka
  sv: grannsamverkan
  see: crime prevention
  broader: crime prevention

alcohol ban:
  de: Alkoholverbot, Alkoholverbotszonen
  en: alcohol ban
  es: prohibición de alcohol
  fr: interdiction d'alcool
  it: divieto di alcol
  nl: alcoholverbod, alcoholverbodsgebied
  pl: zakaz spożywania alkoholu, zakaz picia alkoholu
  see es: botellón

firefighter:
  de: Feuerwehrleute, Feuerwehrmann
  en: firefighter
  es: ?bombero
  fr: sapeur-pompier
  it: vigile del fuoco
  nl: brandweerman, brandweerlieden
  pl: strażak, strażacy
  see: fire brigade
  broader: fire brigade

fire brigade callout:
  de: Feuerwehreinsatz, Feuerwehreinsätze
  en: fire brigade callout
  es: intervenciones de bomberos, actuaciones de bomberos, salidas bomberos, actuaciones bomberos
  fr: interventions des pompiers
  it: interventi vigili del fuoco, soccorso tecnico urgente
  nl: brandweerinterventies, uitrukken brandweer, brandweerincidenten, brandweermeldingen, uitrukken
  pl: interwencje straży pożarnej, wyjazdy straży pożarnej
  see: fire brigade
  broader: fire brigade

emergency call:
  de: Notruf
  en: emergency call
  es: llamadas de emergencia
  fr: appel d'urgence
  it: chiamate di emergenza
  nl: noodoproep, noodoproepen
  pl: zgłoszenia alarmowe
  see: emergency services, emergency number, dispatch centre

dispatch centre:
  da: alarmcentral
  de: Leitstelle, Rettungsleitstelle
  en: dispatch centre
  es: centro coordinador de emergencias
  et: häirekeskus
  fi: hätäkeskus, hätäkeskuksen
  fr: centre de traitement des alertes
  it: centrale operativa
  lt: bendrasis pagalbos centras
  nl: meldkamer, noodcentrale
  pl: centrum powiadamiania ratunkowego
  sv: larmcentral
  see: emergency services, emergency number, emergency call

state of emergency:
  de: Ausnahmezustand
  en: state of emergency
  es: estado de alarma, estado de emergencia
  fr: état d'urgence
  it: stato di emergenza
  nl: noodtoestand
  pl: stan wyjątkowy
  see: state of disaster

state of disaster:
  de: Katastrophenfall
  en: state of disaster
  es: zona catastrófica
  fr: état de catastrophe naturelle
  it: stato di calamità
  nl: ramptoestand
  pl: stan klęski żywiołowej
  see: state of emergency
  broader: state of emergency

head of department:
  de: Abteilungsleiter, Fachbereichsleiter
  en: head of department
  es: jefe de servicio
  fr: chef de service
  it: responsabile del servizio
  nl: afdelingshoofd, diensthoofd
  pl: naczelnik wydziału
  see: senior official
  see it: posizioni organizzative
  broader: senior official

director general:
  de: Generaldirektor
  en: director general
  es: director general
  fr: directeur général
  it: direttore generale
  nl: directeur-generaal, algemeen directeur
  pl: dyrektor generalny
  see: senior official
  broader: senior official

staff directory:
  de: Mitarbeiterverzeichnis
  en: staff directory
  es: directorio de personal
  fr: annuaire des agents
  it: rubrica del personale
  nl: medewerkerslijst
  pl: wykaz pracowników
  see: staff

directory of authorities:
  de: Behördenverzeichnis, Behördenwegweiser
  en: directory of authorities
  es: directorio de organismos, directorio municipal
  fr: annuaire de l'administration
  it: indice delle pubbliche amministrazioni
  nl: overheidsalmanak
  pl: wykaz urzędów
  see: public administration, organisation chart

equal opportunities plan:
  de: Gleichstellungsplan
  en: equal opportunities plan
  es: plan de igualdad
  fr: plan égalité
  it: piano azioni positive
  nl: gelijkekansenplan
  pl: plan równości
  see: gender equality
  see de: Frauenförderplan

interim staff:
  de: Vertretungskräfte
  en: interim staff
  es: interinos, funcionarios interinos
  fr: vacataires
  it: personale non di ruolo
  nl: invalkrachten
  pl: pracownicy na zastępstwo
  see: temporary work
  broader: temporary work

registry office:
  de: Standesämter
  en: registry office
  es: oficina del registro civil
  fr: service de l'état civil
  it: ufficio di stato civile
  nl: dienst burgerlijke stand
  pl: USC
  see: civil registry
  broader: civil registry

customs office:
  cs: celnice
  de: Zollamt, Zollämter
  en: customs office
  es: oficina de aduanas
  fr: bureau de douane
  it: ufficio doganale
  nl: douanekantoor
  pl: urząd celny
  sk: colnica
  see: customs, border control

business one-stop shop:
  de: einheitlicher Ansprechpartner
  en: business one-stop shop
  es: ventanilla única empresarial
  fr: guichet entreprises
  it: SUAP, sportello attività produttive
  nl: ondernemersloket, ondernemingsloket
  pl: punkt obsługi przedsiębiorcy
  see: trade licence
  see de: Gewerbeanträge

administrative simplification:
  de: Bürokratieabbau
  en: administrative simplification
  es: simplificación administrativa
  fr: simplification administrative
  it: semplificazione amministrativa
  nl: administratieve vereenvoudiging
  pl: deregulacja
  see: bureaucracy

legislative programme:
  de: Vorhabenplanung
  en: legislative programme
  es: plan normativo
  fr: programme législatif
  it: programma legislativo
  nl: wetgevingsprogramma
  pl: plan prac legislacyjnych
  see: legislation

regulatory impact assessment:
  de: Gesetzesfolgenabschätzung
  en: regulatory impact assessment
  es: impacto normativo
  fr: étude d'impact législative
  it: analisi impatto regolamentazione
  nl: reguleringsimpactanalyse
  pl: ocena skutków regulacji
  broader: impact assessment

regional law:
  de: Landesgesetz, Landesrecht, Regionalgesetze
  en: regional law
  es: legislación autonómica
  fr: législation régionale
  it: legge regionale, leggi regionali
  nl: Vlaamse codex, provinciale verordening
  pl: prawo regionalne
  see: legislation
  broader: legislation

legislative process:
  de: Gesetzgebungsverfahren
  en: legislative process
  es: tramitación parlamentaria, iniciativas legislativas
  fr: dossiers législatifs
  it: iter legislativo
  nl: wetgevingsproces
  pl: proces legislacyjny
  see: draft law

parliamentary papers:
  de: Drucksachen, Parlamentsdokumente
  en: parliamentary papers
  es: documentos parlamentarios
  fr: documents parlementaires
  it: atti parlamentari
  nl: Kamerstukken, parlementaire stukken
  pl: druki sejmowe
  see: parliament

meeting attendance:
  de: Sitzungsteilnahme, Anwesenheit Stadträte, Anwesenheit Ratsmitglieder
  en: meeting attendance
  es: asistencia a plenos, asistencia concejales
  fr: présence des élus
  it: presenze consiglieri, presenze in consiglio, presenze sedute, presenze dei consiglieri comunali
  nl: aanwezigheid raadsleden
  pl: obecność radnych
  see: council meeting

voting record:
  de: Abstimmungsergebnis, Abstimmungsverhalten
  en: voting record
  es: votaciones del pleno
  fr: résultats des scrutins
  it: votazioni del consiglio
  nl: stemgedrag
  pl: głosowania radnych
  see: roll-call vote, council resolution

council of ministers:
  de: Ministerrat, Bundeskabinett
  en: council of ministers
  es: consejo de ministros
  fr: conseil des ministres
  it: consiglio dei ministri
  nl: ministerraad
  pl: Rada Ministrów
  see: government
  broader: government

president of the republic:
  de: Bundespräsident, Staatspräsident
  en: president of the republic
  es: presidente de la República
  fr: président de la République
  it: presidente della Repubblica
  nl: staatspresident
  pl: prezydent RP
  see: head of state
  broader: head of state

speaker of parliament:
  de: Parlamentspräsident, Bundestagspräsident
  en: speaker of parliament
  es: presidente del Congreso
  fr: président de l'Assemblée
  it: presidente della Camera
  nl: Kamervoorzitter
  pl: marszałek Sejmu
  see: parliament

no-confidence vote:
  de: Misstrauensvotum
  en: no-confidence vote
  es: moción de censura
  fr: motion de censure
  it: mozione di sfiducia
  nl: motie van wantrouwen
  pl: wotum nieufności

council seats:
  de: Ratssitze
  en: council seats
  es: concejales electos
  fr: sièges au conseil
  it: seggi assegnati
  nl: raadszetels
  pl: mandaty radnych
  see: distribution of seats, parliamentary seats
  broader: distribution of seats

parliamentary seats:
  de: Parlamentssitze
  en: parliamentary seats
  es: escaños
  fr: sièges parlementaires
  it: seggi parlamentari
  nl: Kamerzetels
  pl: mandaty poselskie
  see: council seats

electoral threshold:
  de: Sperrklausel
  en: electoral threshold
  es: barrera electoral
  fr: seuil électoral
  it: soglia di sbarramento
  nl: kiesdrempel
  pl: próg wyborczy

early voting:
  de: vorzeitige Stimmabgabe
  en: early voting
  es: voto anticipado
  fi: ennakkoäänestys, ennakkoäänestyksen
  fr: vote anticipé
  it: voto anticipato
  nl: vervroegd stemmen
  pl: wcześniejsze głosowanie
  pt: voto antecipado
  sv: förtidsröstning
  see: postal vote, polling station, electoral district, polling district, electoral commission
  broader: vote

voters abroad:
  de: Auslandswähler
  en: voters abroad
  es: voto exterior
  fr: vote à l'étranger
  it: elettori all'estero, circoscrizione estero
  nl: kiezers in het buitenland
  pl: głosowanie za granicą
  see: vote
  broader: voter

primary election:
  de: Urwahl
  en: primary election
  es: elecciones primarias
  fr: élection primaire
  it: elezioni primarie
  nl: voorverkiezing
  pl: prawybory
  broader: election

district council election:
  de: Bezirkswahl, Bezirksvertretungswahl, Ortsbeiratswahl
  en: district council election
  es: elecciones de distrito
  fr: élections d'arrondissement
  it: elezioni circoscrizionali
  nl: districtsraadsverkiezing
  pl: wybory do rad dzielnic
  see: municipal election
  broader: municipal election

party donation:
  de: Parteispende
  en: party donation
  es: donaciones a partidos
  fr: dons aux partis
  it: donazioni ai partiti
  nl: giften aan partijen
  pl: darowizny dla partii
  see: party financing
  broader: party financing

party members:
  de: Parteimitglieder
  en: party members
  es: afiliados a partidos
  fr: adhérents des partis
  it: iscritti ai partiti
  nl: partijleden
  pl: członkowie partii
  see: political party

civil society:
  de: Zivilgesellschaft
  en: civil society
  es: sociedad civil
  fr: société civile
  it: società civile
  nl: maatschappelijk middenveld
  pl: społeczeństwo obywatelskie
  see: association

municipal newsletter:
  de: Gemeindeblatt, Gemeindezeitung
  en: municipal newsletter
  es: revista municipal
  fr: bulletin municipal
  it: notiziario comunale
  nl: gemeentelijk infoblad
  pl: gazeta samorządowa

international organisation:
  de: internationale Organisation
  en: international organisation
  es: organismos internacionales
  fr: organisation internationale
  it: organizzazione internazionale
  nl: internationale organisatie
  pl: organizacja międzynarodowa

peacekeeping:
  de: Friedensmission
  en: peacekeeping
  es: misiones de paz
  fr: maintien de la paix
  it: missioni di pace
  nl: vredesmissie
  pl: misje pokojowe
  see: armed forces
  see de: Auslandseinsatz

arms exports:
  de: Rüstungsexport, Waffenexport
  en: arms exports
  es: exportación de armas
  fr: exportations d'armement
  it: esportazione di armi
  nl: wapenexport
  pl: eksport uzbrojenia
  see: weapon
  broader: exports

reservist:
  de: Reservist
  en: reservist
  es: reservista
  fr: réserviste
  it: riservista
  nl: reservist
  pl: rezerwista
  see: armed forces
  broader: soldier

ammunition:
  bg: муниции
  cs: střelivo, munice
  de: Munition
  en: ammunition
  es: munición
  fr: munitions
  hr: streljivo
  it: munizioni
  nl: munitie
  pl: amunicja
  sk: strelivo, munícia
  sl: strelivo
  see: weapon, unexploded ordnance, firearm, firearms licence

knife crime:
  de: Messerangriff
  en: knife crime
  es: apuñalamiento
  fr: attaque au couteau
  it: accoltellamento
  nl: steekpartij, steekincident
  pl: atak nożem
  see: violent crime
  broader: violent crime

criminal gang:
  bg: банда
  cs: gang
  de: Bandenkriminalität
  en: criminal gang
  es: pandillas
  fr: bandes criminelles
  hr: banda
  it: bande criminali
  nl: bende
  pl: gangi, gang
  sk: gang
  sl: tolpa
  see: organised crime, youth gang, drug trafficking, human trafficking
  broader: organised crime

youth gang:
  de: Jugendbande
  en: youth gang
  es: bandas juveniles
  fr: bandes de jeunes
  it: baby gang
  nl: jeugdbende
  pl: gangi młodzieżowe
  see: criminal gang
  broader: criminal gang

mafia:
  de: Mafia
  en: mafia
  es: mafia
  fr: mafia
  it: mafia
  nl: maffia
  pl: mafia
  see: organised crime, confiscated property
  broader: organised crime
  see it: antimafia

terrorist attack:
  de: Terroranschlag
  en: terrorist attack
  es: atentado
  fr: attentat
  it: attentato
  nl: terreuraanslag
  pl: zamach
  see: terrorism
  broader: terrorism

criminal threats:
  de: Bedrohungsdelikt
  en: criminal threats
  es: delito de amenazas
  fr: menaces de mort
  it: minacce e intimidazioni
  nl: doodsbedreiging
  pl: groźby karalne
  see: coercion
  broader: crime

coercion:
  de: Nötigung
  en: coercion
  es: coacciones
  fr: coercition
  it: violenza privata
  nl: ?dwang
  pl: zmuszanie
  see: criminal threats
  broader: crime

handling stolen goods:
  de: Hehlerei
  en: handling stolen goods
  es: receptación
  fr: recel
  it: ricettazione
  nl: heling
  pl: paserstwo
  see: theft
  broader: property crime

bag snatching:
  de: Handtaschenraub
  en: bag snatching
  es: robo por tirón
  fr: vol à l'arraché
  it: scippo
  nl: tasjesroof
  pl: wyrwanie torebki
  see: theft
  broader: theft

theft from vehicles:
  de: Autoaufbruch
  en: theft from vehicles
  es: robo en vehículos
  fr: vol à la roulotte
  it: furti su auto
  nl: autoinbraak, autokraak
  pl: włamanie do samochodu
  see: theft
  broader: theft

domestic burglary:
  de: Wohnungseinbruch, Wohnungseinbrüche
  en: domestic burglary
  es: robo en domicilio, robos en viviendas
  fr: cambriolage de logement
  it: furti in abitazione
  nl: woninginbraak, woninginbraken
  pl: włamanie do mieszkania
  see: burglary
  broader: burglary

counterfeit money:
  de: Falschgeld
  en: counterfeit money
  es: moneda falsa
  fr: fausse monnaie
  it: banconote false
  nl: vals geld
  pl: fałszywe pieniądze
  see: counterfeit
  broader: counterfeit

police violence:
  de: Polizeigewalt
  en: police violence
  es: violencia policial
  fr: violences policières
  it: violenza della polizia
  nl: politiegeweld
  pl: przemoc policji
  broader: violence

crime rate:
  de: Kriminalitätsrate, Häufigkeitszahl
  en: crime rate
  es: tasa de criminalidad
  fr: taux de criminalité
  it: tasso di delittuosità
  nl: criminaliteitscijfers, criminaliteitsgraad
  pl: wskaźnik przestępczości
  see: crime, clear-up rate
  broader: crime

crime hotspot:
  de: Kriminalitätsschwerpunkt
  en: crime hotspot
  es: puntos calientes de delincuencia
  fr: points chauds de délinquance
  it: zone ad alta criminalità
  nl: veiligheidsrisicogebied
  pl: miejsca zagrożone przestępczością
  see: crime, crime map
  broader: crime

crime map:
  de: Kriminalitätsatlas
  en: crime map
  es: mapa de delitos
  fr: carte de la délinquance
  it: mappa dei reati
  nl: misdaadkaart
  pl: mapa zagrożeń
  see: crime hotspot
  broader: crime

police report:
  de: Polizeibericht
  en: police report
  es: atestado, parte policial
  fr: rapport de police
  it: rapporto di polizia
  nl: proces-verbaal, politierapport
  pl: raport policyjny
  see: police, police news

police news:
  de: Polizeimeldung
  en: police news
  es: sucesos policiales
  fr: faits divers
  it: cronaca nera
  nl: politiebericht
  pl: kronika policyjna
  see: police report
  broader: police report

police car:
  de: Streifenwagen, Polizeifahrzeug
  en: police car
  es: coche patrulla
  fr: voiture de police
  it: auto della polizia
  nl: politieauto, politievoertuig
  pl: radiowóz
  see: police
  broader: vehicle

police dog:
  de: Polizeihund, Diensthund
  en: police dog
  es: perro policía
  fr: chien policier
  it: unità cinofila
  nl: politiehond
  pl: pies policyjny

police academy:
  de: Polizeischule, Polizeiakademie
  en: police academy
  es: academia de policía
  fr: école de police
  it: scuola di polizia
  nl: politieacademie, politieschool
  pl: szkoła policji

criminal police:
  da: kriminalpoliti
  de: Kriminalpolizei, Kripo
  en: criminal police
  es: policía judicial
  fi: rikospoliisi
  fr: police judiciaire
  it: polizia giudiziaria
  nl: gerechtelijke politie, recherche
  pl: policja kryminalna
  pt: polícia judiciária
  see: criminal investigation, arrest, law enforcement
  broader: police

body camera:
  de: Bodycam
  en: body camera
  es: cámara corporal
  fr: caméra-piéton
  it: bodycam
  nl: bodycam
  pl: kamera nasobna

house search:
  de: Hausdurchsuchung
  en: house search
  es: registro domiciliario
  fr: perquisition
  it: perquisizione
  nl: huiszoeking
  pl: przeszukanie
  see: police raid

police raid:
  da: razzia
  de: Razzia
  en: police raid
  es: redada
  fr: descente de police
  it: retata
  nl: politie-inval
  pl: nalot policji
  see: house search

identity check:
  de: Personenkontrolle
  en: identity check
  es: identificaciones policiales
  fr: contrôle d'identité
  it: persone controllate
  pl: legitymowanie
  see: identity verification
  broader: police checks

administrative fine:
  de: Verwaltungsstrafe, Ordnungsstrafen
  en: administrative fine
  es: expedientes sancionadores, sanciones ordenanzas
  fr: amende administrative
  it: sanzione amministrativa pecuniaria
  nl: bestuurlijke boete, GAS-boete, GAS-boetes, gemeentelijke administratieve sancties
  pl: kara administracyjna, kary pieniężne, kary porządkowe
  see: punishment, administrative offence
  broader: monetary fine

life sentence:
  de: lebenslange Haft
  en: life sentence
  es: cadena perpetua
  fr: réclusion à perpétuité
  it: ergastolo
  nl: levenslange gevangenisstraf
  pl: dożywocie
  see: prison sentence
  broader: prison sentence

suspended sentence:
  de: Bewährungsstrafe
  en: suspended sentence
  es: suspensión de la pena
  fr: peine avec sursis
  it: sospensione condizionale
  nl: voorwaardelijke straf
  pl: kara w zawieszeniu
  see: probation
  broader: punishment

prison overcrowding:
  de: Gefängnisbelegung
  en: prison overcrowding
  es: ocupación penitenciaria
  fr: surpopulation carcérale
  it: sovraffollamento carcerario
  nl: overbevolking gevangenissen
  pl: zaludnienie zakładów karnych
  see: prison

offender reintegration:
  en: offender reintegration
  es: reinserción de presos
  fr: réinsertion des détenus
  it: reinserimento detenuti
  nl: re-integratie van gedetineerden
  pl: resocjalizacja
  see: probation

indictment:
  de: Anklage
  en: indictment
  es: acusación
  fi: syyte
  fr: mise en accusation
  it: rinvio a giudizio
  nl: tenlastelegging
  pl: akt oskarżenia
  sv: åtal

case dismissal:
  de: Verfahrenseinstellung
  en: case dismissal
  es: sobreseimiento
  fr: classement sans suite
  it: decreto di archiviazione
  nl: sepot
  pl: umorzenie postępowania

lawsuit:
  de: Rechtsstreit, Klage, Rechtsstreitigkeiten, Klagen
  en: lawsuit, litigation
  es: litigio, litigiosidad, demandas judiciales
  fr: litige, contentieux
  it: contenzioso, controversie
  nl: rechtszaak, rechtszaken, geschil
  pl: pozew, spory sądowe, pozwy
  see: legal proceedings, legal costs
  broader: legal proceedings
  see es: demandas contra ayuntamiento

class action:
  de: Sammelklage
  en: class action
  es: demanda colectiva
  fr: action de groupe
  it: azione di classe
  nl: collectieve actie
  pl: pozew zbiorowy
  broader: lawsuit

payment order:
  de: Mahnbescheid, Mahnverfahren
  en: payment order
  es: proceso monitorio
  fr: injonction de payer
  it: decreto ingiuntivo
  nl: betalingsbevel
  pl: nakaz zapłaty
  pt: injunção

court registry:
  de: Gerichtskanzlei
  en: court registry
  es: oficina judicial
  fr: greffe du tribunal
  it: cancelleria del tribunale
  nl: griffie
  pl: sekretariat sądu
  see: court

social court:
  de: Sozialgericht
  en: social court
  es: jurisdicción social
  fr: contentieux de la sécurité sociale
  it: contenzioso previdenziale
  nl: Centrale Raad van Beroep
  pl: sąd ubezpieczeń społecznych
  see: court
  broader: court

juvenile court:
  de: Jugendgericht
  en: juvenile court
  es: juzgado de menores
  fr: tribunal pour enfants
  it: tribunale per i minorenni
  nl: jeugdrechtbank, kinderrechter
  pl: sąd dla nieletnich
  see: juvenile justice
  broader: court

criminal court:
  de: Strafgericht
  en: criminal court
  es: juzgado de lo penal
  fr: tribunal correctionnel
  it: tribunale penale
  nl: strafrechter, correctionele rechtbank
  pl: sąd karny
  see: court, assize court
  broader: court

assize court:
  de: Schwurgericht
  en: assize court, jury court
  fr: cour d'assises
  it: corte d'assise
  nl: hof van assisen
  pl: sąd przysięgłych
  see: criminal court
  broader: criminal court

bar association:
  de: Rechtsanwaltskammer
  en: bar association
  es: colegio de abogados
  et: advokatuur
  fr: ordre des avocats
  it: ordine degli avvocati
  nl: orde van advocaten
  pl: izba adwokacka
  see: lawyer

law firm:
  de: Anwaltskanzlei
  en: law firm
  es: bufete, despacho de abogados
  fr: cabinet d'avocats
  it: studio legale
  nl: advocatenkantoor
  pl: kancelaria prawna
  see: lawyer
  broader: lawyer

notarial deed:
  bg: нотариален акт
  de: notarielle Urkunde
  en: notarial deed
  es: escritura pública
  fr: acte notarié
  it: atto notarile
  mt: att notarili
  nl: notariële akte
  pl: akt notarialny
  pt: escritura pública
  ro: act notarial, acte notariale
  see: notary, notarisation, apostille

legalisation of documents:
  de: Beglaubigung
  en: legalisation of documents
  es: compulsa
  fr: légalisation de signature
  it: autenticazione di firma
  nl: legalisatie
  pl: poświadczenie podpisu
  see: apostille

insolvency administrator:
  de: Insolvenzverwalter
  en: insolvency administrator
  es: administrador concursal
  et: pankrotihaldur
  fr: mandataire judiciaire
  it: curatore fallimentare
  nl: faillissementscurator
  pl: syndyk
  see: insolvency

war crime:
  de: Kriegsverbrechen
  en: war crime
  es: crimen de guerra
  fr: crime de guerre
  it: crimine di guerra
  nl: oorlogsmisdaad
  pl: zbrodnia wojenna
  broader: crime

religious freedom:
  de: Religionsfreiheit
  en: religious freedom
  es: libertad religiosa
  fr: liberté de culte
  it: libertà religiosa
  nl: godsdienstvrijheid
  pl: wolność wyznania
  see: fundamental rights
  broader: fundamental rights

building fire:
  da: bygningsbrand
  de: Gebäudebrand
  en: building fire
  es: incendio de edificio
  fi: rakennuspalo
  fr: incendie de bâtiment
  it: incendio di edificio
  nl: gebouwbrand
  pl: pożar budynku
  see: fire, dwelling fire
  see es: incendios urbanos
  broader: fire

dwelling fire:
  de: Wohnungsbrand
  en: dwelling fire, house fire
  es: incendio en vivienda
  fr: incendie d'habitation
  hu: lakástűz
  it: incendio in abitazione
  nl: woningbrand
  pl: pożar mieszkania
  ro: foc în casă
  sv: villabrand
  see: building fire, fire
  broader: building fire

fire inspection:
  de: Brandschau, Feuerbeschau
  en: fire inspection
  es: inspección contra incendios
  fr: commission de sécurité
  it: controlli antincendio
  nl: brandveiligheidscontrole
  pl: kontrola przeciwpożarowa
  sv: brandskyddskontroll
  see: fire protection
  see it: certificato prevenzione incendi
  broader: fire protection

youth fire brigade:
  de: Jugendfeuerwehr
  en: youth fire brigade
  es: bomberos juveniles
  fr: jeunes sapeurs-pompiers
  it: allievi vigili del fuoco
  nl: jeugdbrandweer
  pl: młodzieżowa drużyna pożarnicza
  see: volunteer fire brigade
  broader: fire brigade

emergency response time:
  de: Hilfsfrist
  en: emergency response time
  es: tiempo de llegada emergencias
  fr: délai d'intervention
  it: tempi di soccorso
  nl: opkomsttijd, aanrijtijd
  pl: czas dojazdu służb
  see: emergency services

emergency drill:
  de: Katastrophenschutzübung
  en: emergency drill
  es: simulacro
  fr: exercice de sécurité civile
  it: esercitazione protezione civile
  nl: rampenoefening
  pl: ćwiczenia ratownicze
  see: civil protection, cyber exercise, crisis exercise
  broader: crisis exercise

disaster aid:
  de: Katastrophenhilfe
  en: disaster aid, disaster relief
  es: ayudas por catástrofes
  fr: aide aux sinistrés
  it: contributi calamità
  nl: rampenfonds
  pl: pomoc poszkodowanym
  see: disaster, flood relief

flood relief:
  de: Fluthilfe
  en: flood relief
  es: ayudas por inundaciones
  fr: aide aux inondés
  it: contributi alluvione
  nl: hulp bij watersnood
  pl: pomoc powodzianom
  see: disaster aid
  broader: disaster aid

municipal debt:
  de: Kommunalschulden, Schulden der Stadt, Schulden Gemeinde, Kredite Gemeinde
  en: municipal debt
  es: deuda viva, deuda municipal, préstamos ayuntamiento
  fr: dette communale, encours de dette
  it: indebitamento degli enti
  nl: gemeenteschuld, gemeentelijke schuld
  pl: zadłużenie gminy, zadłużenie miasta, długi miasta, dług gminy, kredyty gminy
  see: public debt
  broader: public debt
  see de: Schuldenstand
  see it: debito residuo

interest expenditure:
  de: Zinsausgaben
  en: interest expenditure
  es: gastos financieros
  fr: charge de la dette
  it: interessi passivi
  nl: rentelasten
  pl: koszty odsetek
  see: debt service
  broader: debt service

functional classification:
  de: Produkthaushalt, Produktbereich
  en: functional classification
  es: clasificación funcional, clasificación por programas
  fr: présentation fonctionnelle
  it: missioni e programmi
  nl: taakvelden, beleidsvelden
  pl: klasyfikacja budżetowa
  see: budget item

economic classification:
  de: Gruppierungsplan
  en: economic classification
  es: clasificación económica
  fr: nomenclature par nature
  it: macroaggregati
  nl: economische categorieën
  pl: paragrafy budżetowe
  see: budget item

budget indicators:
  de: Haushaltskennzahlen
  en: budget indicators
  es: indicadores presupuestarios
  fr: ratios financiers
  it: indicatori di bilancio
  nl: financiële kengetallen
  pl: wskaźniki budżetowe
  see: municipal finances

balanced budget:
  de: Haushaltsausgleich
  en: balanced budget
  es: estabilidad presupuestaria
  fr: équilibre budgétaire
  it: pareggio di bilancio
  nl: begrotingsevenwicht
  pl: równowaga budżetowa
  see: fiscal consolidation

fiscal consolidation:
  de: Haushaltskonsolidierung
  en: fiscal consolidation
  es: consolidación fiscal
  fr: assainissement budgétaire
  it: risanamento di bilancio
  nl: begrotingsconsolidatie
  pl: konsolidacja fiskalna
  see: balanced budget

own revenue:
  de: eigene Einnahmen
  en: own revenue
  es: ingresos propios
  fr: ressources propres
  it: entrate proprie
  nl: eigen inkomsten
  pl: dochody własne
  see: revenue
  broader: revenue

non-tax revenue:
  de: nichtsteuerliche Einnahmen
  en: non-tax revenue
  es: ingresos no tributarios
  fr: recettes non fiscales
  it: entrate extratributarie
  nl: niet-fiscale ontvangsten
  pl: dochody niepodatkowe
  see: revenue
  broader: revenue

tax capacity:
  de: Steuerkraft
  en: tax capacity
  es: capacidad fiscal
  fr: potentiel fiscal
  it: capacità fiscale
  nl: belastingcapaciteit, fiscale draagkracht
  pl: potencjał podatkowy

tax bracket:
  de: Tarifstufe
  el: φορολογική κλίμακα
  en: tax bracket
  es: tramos del IRPF
  fr: tranche d'imposition
  it: scaglioni IRPEF
  nl: belastingschijf, belastingschijven
  pl: próg podatkowy
  pt: escalões de IRS
  see: income tax, corporation tax, wage tax, withholding tax
  see de: Steuerklasse
  broader: income tax

tax exemption:
  de: Steuerbefreiung
  el: φοροαπαλλαγή
  en: tax exemption
  es: exención fiscal
  et: maksuvabastus
  fr: exonération fiscale
  hr: porezno oslobođenje
  hu: adómentesség
  it: esenzione fiscale
  mt: eżenzjoni mit-taxxa
  nl: belastingvrijstelling
  pl: zwolnienia podatkowe
  pt: isenção fiscal
  ro: scutire de impozit, scutiri de taxe, scutiri de impozit
  sl: davčna oprostitev, davčne oprostitve
  see: tax relief, tax credit
  broader: tax relief

tax roll:
  de: Steuerregister
  en: tax roll
  es: padrón fiscal
  fr: rôle d'imposition
  it: ruoli tributari
  nl: kohier, belastingkohier
  pl: ewidencja podatkowa
  see: taxpayer

double taxation:
  de: Doppelbesteuerung
  en: double taxation
  es: doble imposición
  fr: double imposition
  it: doppia imposizione
  nl: dubbele belasting
  pl: podwójne opodatkowanie

flat tax:
  de: Einheitssteuer
  en: flat tax
  es: impuesto plano
  fr: impôt à taux unique
  it: flat tax
  nl: vlaktaks
  pl: podatek liniowy
  see: lump-sum taxation
  broader: tax

lump-sum taxation:
  de: Pauschalsteuer
  en: lump-sum taxation
  es: estimación objetiva
  fr: imposition forfaitaire
  it: regime forfettario
  nl: forfaitaire belasting
  pl: ryczałt
  see: flat tax
  broader: tax

sugar tax:
  de: Zuckersteuer
  en: sugar tax
  es: impuesto bebidas azucaradas
  fr: taxe soda
  it: sugar tax
  nl: suikertaks
  pl: opłata cukrowa
  broader: excise duty

alcohol duty:
  de: Alkoholsteuer
  en: alcohol duty
  es: impuesto sobre el alcohol
  fi: alkoholivero
  fr: droits sur les alcools
  it: accisa sugli alcolici
  nl: alcoholaccijns
  pl: akcyza na alkohol
  sv: alkoholskatt
  see: excise duty
  see de: Biersteuer
  broader: excise duty

broadcasting fee:
  de: Rundfunkbeitrag
  en: broadcasting fee
  es: canon televisivo
  fr: redevance audiovisuelle
  it: canone RAI
  nl: omroepbijdrage
  pl: abonament RTV
  broader: fee

market fee:
  de: Marktgebühr, Standgebühr
  en: market fee
  es: tasa de mercados
  fr: droits de place
  it: canone mercatale
  nl: marktgeld
  pl: opłata targowa
  broader: fee

cemetery fee:
  de: Friedhofsgebühr
  en: cemetery fee
  es: tasa de cementerio
  fr: tarifs des concessions funéraires
  it: tariffe cimiteriali
  nl: grafrechten, lijkbezorgingsrechten
  pl: opłaty cmentarne
  broader: fee

procurement review:
  de: Vergabekammer, Nachprüfungsverfahren
  en: procurement review
  es: recursos contractuales
  fr: référé précontractuel
  it: precontenzioso
  nl: aanbestedingsgeschil
  pl: Krajowa Izba Odwoławcza

CPV code:
  de: CPV
  en: CPV code
  es: CPV
  fr: CPV
  it: CPV
  nl: CPV
  pl: CPV
  see: public procurement

eligible costs:
  de: förderfähige Kosten
  en: eligible costs
  es: gastos subvencionables
  fr: dépenses éligibles
  it: spese ammissibili
  nl: subsidiabele kosten
  pl: koszty kwalifikowalne
  see: subsidy

grant amount:
  de: Fördersumme, Förderbetrag
  en: grant amount
  es: importe concedido
  fr: montant de la subvention
  it: importo del contributo
  nl: subsidiebedrag
  pl: kwota dotacji, kwota dofinansowania
  see: subsidy

association grants:
  de: Vereinsförderung, Zuschüsse Vereine, Vereinszuschüsse, Vereinszuschuss
  en: association grants
  es: subvenciones a asociaciones, ayudas a asociaciones
  fr: subventions aux associations
  it: contributi alle associazioni
  nl: verenigingssubsidie, subsidies verenigingen
  pl: dotacje dla organizacji, dotacje dla stowarzyszeń
  see: subsidy
  broader: subsidy

confiscated property:
  de: beschlagnahmte Güter, beschlagnahmte Immobilien
  en: confiscated property
  es: bienes incautados, bienes decomisados, bienes confiscados
  fr: biens confisqués
  it: immobili confiscati, beni sequestrati, beni confiscati
  nl: verbeurdverklaarde goederen
  pl: skonfiskowane mienie, skonfiskowane nieruchomości
  see: confiscation, mafia
  see de: Mafiagüter

unpaid invoices:
  de: unbezahlte Rechnungen
  en: unpaid invoices
  es: facturas pendientes, deuda comercial
  fr: factures impayées
  it: ammontare complessivo dei debiti, debiti commerciali, stock del debito
  nl: openstaande facturen
  pl: niezapłacone faktury, niezapłacone zobowiązania, zobowiązania wymagalne
  see: payment times
  see it: imprese creditrici

property tax rate:
  de: Grundsteuersätze, Grundsteuerhebesatz
  en: property tax rate
  es: tipos del IBI, tipo de gravamen IBI
  fr: taux de taxe foncière
  it: aliquote IMU, aliquote TASI, aliquote ICI
  nl: OZB-tarief, opcentiemen onroerende voorheffing
  pl: stawki podatku od nieruchomości
  see: property tax, tax rate
  broader: tax rate

tax designation:
  de: Steuerspenden, Steuerwidmung
  en: tax designation
  es: asignación tributaria
  fr: affectation de l'impôt
  it: cinque per mille, 5 per mille, 5x1000
  pl: odpis podatku, procent podatku
  see: eight per thousand, donation

eight per thousand:
  en: eight per thousand
  it: otto per mille, 8 per mille
  see: tax designation
  broader: tax designation

land value increase tax:
  de: Wertzuwachssteuer
  en: land value increase tax
  es: plusvalía, plusvalía municipal, IIVTNU
  fr: taxe sur la plus-value foncière
  it: INVIM
  nl: planbatenheffing
  pl: renta planistyczna
  see: local tax
  broader: local tax

payment deferral:
  de: Stundung
  en: payment deferral
  es: aplazamientos
  fr: report de paiement
  it: dilazioni
  nl: betalingsregeling
  pl: odroczenie płatności
  see: instalment

in-house contract:
  de: Inhouse-Vergabe
  en: in-house contract
  es: encomiendas de gestión, encargos a medios propios
  fr: quasi-régie
  it: affidamenti in house
  nl: inbesteding
  pl: zamówienia in-house
  see: contract award
  broader: contract award

municipal police operations:
  de: Einsätze Ordnungsamt
  en: municipal police operations
  es: actuaciones policía local, intervenciones policía local, actuaciones policía municipal
  fr: interventions police municipale
  it: attività polizia locale, interventi polizia locale, attività polizia municipale, interventi polizia municipale, controlli polizia locale
  nl: interventies lokale politie
  pl: interwencje straży miejskiej
  see: municipal police, police operation
  broader: police operation

rescue operation:
  de: Rettungseinsätze
  en: rescue operation
  es: rescates, salvamentos
  fr: opérations de secours
  it: interventi di soccorso, interventi 118, missioni di soccorso
  nl: reddingsacties, hulpverleningen
  pl: akcje ratownicze, działania ratownicze
  see: emergency services, search and rescue, emergency medical service

legal costs:
  de: Anwaltskosten, Rechtsberatungskosten
  en: legal costs
  es: gastos jurídicos, gastos de abogados
  fr: frais d'avocat
  it: spese legali
  nl: advocatenkosten, juridische kosten
  pl: koszty prawników, obsługa prawna
  see: lawsuit
  see it: incarichi legali

citizen enquiries:
  de: Bürgeranfragen
  en: citizen enquiries
  es: consultas ciudadanas
  fr: demandes des usagers
  it: richieste dei cittadini, contatti URP
  nl: klantcontacten
  pl: zapytania mieszkańców
  see: citizen service office, citizen helpline

citizen helpline:
  de: Bürgertelefon
  en: citizen helpline
  es: llamadas 010, atención telefónica
  fr: allô mairie
  it: contact center
  nl: klantcontactcentrum
  pl: infolinia miejska
  see: citizen enquiries
  broader: hotline

resident survey:
  de: Bürgerumfrage, Bürgerbefragung
  en: resident survey
  es: encuesta ciudadana, barómetro municipal
  fr: enquête auprès des habitants
  it: indagine sui cittadini
  nl: burgerpeiling, inwonersenquête, stadsmonitor, omnibusenquête
  pl: ankieta mieszkańców, badanie opinii mieszkańców
  see: satisfaction
  broader: survey

fireworks ban:
  de: Böllerverbot, Feuerwerksverbot, Böllerverbotszonen
  en: fireworks ban
  es: prohibido petardos, prohibición de pirotecnia
  fr: interdiction des pétards
  it: divieto di botti
  nl: vuurwerkvrije zones, vuurwerkverbod, vuurwerkvrij
  pl: zakaz fajerwerków
  see: fireworks

union leave:
  de: Gewerkschaftsfreistellung
  en: union leave
  es: liberados sindicales, horas sindicales, crédito horario
  fr: décharge syndicale
  it: permessi sindacali, distacchi sindacali, permessi sindicali
  nl: vakbondsverlof
  pl: zwolnienia związkowe
  see: trade union

pay grade:
  de: Besoldungsgruppen, Entgeltgruppen, Entgeltgruppe
  en: pay grade
  es: grupos retributivos
  fr: échelon de rémunération
  it: categoria economica, posizione economica
  pl: kategoria zaszeregowania
  see: personnel costs, pay scale

telephone costs:
  de: Telefonkosten
  en: telephone costs
  es: gastos de telefonía
  fr: frais de téléphone
  it: spese telefoniche, spese di telefonia
  nl: telefoonkosten
  pl: koszty telefonów

cost of services:
  de: Leistungskosten
  en: cost of services
  es: coste de servicios, coste efectivo
  fr: coût des services
  it: costi contabilizzati, costi dei servizi
  nl: kosten dienstverlening
  pl: koszty usług

criminal offences:
  de: Straftaten, Delikte
  en: criminal offences
  es: infracciones penales, hechos delictivos
  fr: infractions pénales
  it: reati, delitti, delittuosità
  nl: misdrijven, delicten, strafbare feiten
  pl: czyny karalne
  see: crime
  broader: crime

official forms:
  de: Formulare, Vordrucke
  en: official forms
  es: impresos, formularios
  fr: formulaires administratifs
  it: modulistica
  nl: formulieren
  pl: druki, formularze
  see: application form

party group funding:
  de: Fraktionsgelder, Fraktionszuwendungen
  en: party group funding
  es: asignaciones a grupos, dotación grupos municipales
  fr: dotation des groupes politiques
  it: rendiconti gruppi consiliari, contributi gruppi consiliari
  nl: fractievergoeding, fractiebudget
  pl: finansowanie klubów
  see: party financing
  broader: party financing

weapons ban zone:
  de: Waffenverbotszone
  en: weapons ban zone
  es: zona libre de armas
  fr: zone sans armes
  it: divieto di armi
  nl: messenverbod
  pl: zakaz noszenia broni

online applications:
  de: Onlineanträge
  en: online applications
  es: solicitudes telemáticas
  fr: demandes en ligne
  it: istanze online, pratiche online, domande online
  nl: online aanvragen, digitale aanvragen
  pl: wnioski online, wnioski elektroniczne
  see: e-government
  see es: registro electrónico
  broader: e-government
