# Universities and schools: admission, progress, staff and services. See ../../../compile.c.

entry route:
  de: Zugangsweg
  en: entry route
  es: vía de acceso, forma de acceso, forma de admisión
  fr: voie d'accès
  it: modalità di accesso
  nl: instroomroute
  pl: tryb przyjęcia
  see: first-year student, university admission, entry qualification

entry qualification:
  de: Hochschulzugangsberechtigung, Hochschulreife
  en: entry qualification
  es: estudios de acceso
  fr: diplôme d'accès
  it: titolo di accesso, diploma di provenienza, tipo di diploma
  nl: vooropleiding
  pl: uprawnienie do podjęcia studiów
  see: entry route
  broader: qualification

restricted admission:
  de: Zulassungsbeschränkung, zulassungsbeschränkt
  en: restricted admission
  es: límite de plazas, límite de admisión
  fr: admission sélective
  it: numero chiuso, numero programmato, accesso programmato
  nl: numerus fixus
  pl: limit miejsc na studiach
  see: study places, admission grade
  broader: university admission

deregistration of students:
  de: Exmatrikulation, Exmatrikulierte
  en: student withdrawal
  es: anulación de matrícula, bajas de matrícula
  fr: annulation d'inscription
  it: rinuncia agli studi, rinunce agli studi
  nl: uitschrijving studenten, uitgeschreven studenten
  pl: skreśleni studenci, skreślenia studentów
  see: dropout

leave from studies:
  de: Urlaubssemester, beurlaubte Studierende
  en: interruption of studies
  es: interrupción de estudios
  fr: césure
  it: sospensione degli studi, interruzione degli studi
  nl: studieonderbreking
  pl: urlop dziekański
  see: dropout

standard period of study:
  de: Regelstudienzeit
  en: standard period of study
  es: duración teórica
  fr: durée théorique des études
  it: durata normale
  nl: nominale studieduur, modeltraject
  pl: nominalny czas studiów
  see: length of studies, graduation rate, on-time graduates
  see it: studenti regolari

on-time graduates:
  de: Absolventen in Regelstudienzeit
  en: on-time graduates
  es: tasa de idoneidad
  fr: diplômés dans les délais
  it: laureati in corso
  nl: nominaal afgestudeerden
  pl: absolwenci w terminie
  see: standard period of study

credits earned:
  de: erworbene Leistungspunkte, bestandene Prüfungen
  en: credits earned, exams passed
  es: créditos superados, créditos aprobados, asignaturas aprobadas
  fr: crédits validés
  it: CFU acquisiti, crediti acquisiti, esami superati
  nl: verworven studiepunten, behaalde studiepunten
  pl: zdobyte punkty ECTS, zdane egzaminy
  see: academic performance, academic credits

credits taken:
  de: belegte Leistungspunkte
  en: credits taken
  es: créditos matriculados, créditos de matrícula
  fr: crédits inscrits
  it: CFU previsti
  nl: opgenomen studiepunten
  pl: realizowane punkty ECTS
  see: academic credits, enrolment

study efficiency rate:
  de: Studieneffizienz
  en: study efficiency rate
  es: tasa de eficiencia
  fr: taux d'efficience
  it: efficienza degli studi
  nl: studie-efficiëntie
  pl: sprawność kształcenia
  see: academic performance, graduation rate

exam attendance:
  de: Prüfungsteilnahme, abgelegte Prüfungen
  en: exam attendance, exams taken
  es: tasa de evaluación, créditos presentados, tasa de presentados
  fr: présence aux examens
  it: esami sostenuti
  nl: examendeelname
  pl: przystępujący do egzaminu
  see: academic performance, exam results

failed exams:
  de: Durchfallquote, durchgefallen, Durchfaller
  en: failed exams, failure rate
  es: suspensos, suspensas
  fr: taux d'échec
  it: bocciati, bocciature
  nl: gezakten, niet geslaagd
  pl: niezdane egzaminy, oblane egzaminy
  see: exam results, academic performance
  broader: exam results

resit:
  de: Wiederholungsprüfung, Nachprüfung
  en: resit
  es: convocatoria extraordinaria
  fr: session de rattrapage
  it: esami di riparazione, giudizio sospeso
  nl: herexamen, herkansing
  pl: egzamin poprawkowy
  see: exam results
  broader: exam

state examination:
  de: Staatsexamen, Staatsprüfung
  en: state examination
  es: examen de Estado
  fr: examen d'État
  it: esami di stato, esami di abilitazione
  nl: staatsexamen
  pl: egzamin państwowy
  see: exam results
  broader: exam

compulsory course:
  de: Pflichtfach, Pflichtfächer, Pflichtmodul
  en: compulsory course
  es: asignatura obligatoria
  fr: cours obligatoire
  it: insegnamento obbligatorio
  nl: plichtvak, verplicht vak
  pl: przedmiot obowiązkowy
  see: taught subject

single-cycle degree:
  de: Diplomstudiengang
  en: single-cycle degree
  es: licenciatura
  fr: cursus intégré
  it: ciclo unico
  nl: ongedeelde opleiding
  pl: jednolite studia magisterskie, studia jednolite
  see: master's degree
  broader: degree programme

specialist training:
  de: Facharztausbildung, Facharztweiterbildung
  en: specialist training
  es: formación sanitaria especializada
  fr: internat de médecine
  it: scuole di specializzazione, formazione specialistica
  nl: specialistenopleiding, medische vervolgopleiding
  pl: specjalizacje lekarskie, rezydentura
  ro: rezidențiat
  see: junior doctor
  broader: medical education

full professor:
  de: ordentlicher Professor, Lehrstuhlinhaber, Ordinarius
  en: full professor
  es: catedrático de universidad
  fr: professeur des universités
  it: professore ordinario, professori ordinari, prima fascia
  nl: gewoon hoogleraar
  pl: profesor zwyczajny, profesor tytularny
  see: academic staff
  broader: academic staff

assistant professor:
  de: Juniorprofessor, Juniorprofessoren, Juniorprofessur
  en: assistant professor
  es: ayudante doctor, profesor ayudante
  fr: professeur assistant
  it: ricercatori a tempo determinato, ricercatori universitari
  nl: universitair docent
  pl: adiunkt, adiunkci, adiunktów
  see: academic staff
  broader: academic staff

non-academic staff:
  de: nichtwissenschaftliches Personal
  en: non-academic staff, non-teaching staff
  es: personal no docente
  fr: personnel non enseignant, BIATSS
  it: personale non docente, personale ATA, personale TA
  nl: administratief en technisch personeel, onderwijsondersteunend personeel
  pl: pracownicy administracyjni uczelni, pracownicy niepedagogiczni
  see: administrative staff, university staff
  see de: Hochschulverwaltung
  broader: university staff

student assistant:
  de: studentische Hilfskraft, Hilfskräfte, Hiwi
  en: student assistant
  es: beca de colaboración, alumno colaborador
  fr: moniteur étudiant
  it: collaborazioni studentesche
  nl: student-assistent
  pl: asystent student
  see: student job
  broader: student job

teaching merit:
  de: Lehrzulage
  en: teaching merit
  es: quinquenios, méritos docentes
  fr: prime pédagogique
  it: premialità didattica
  nl: onderwijstoelage
  pl: dodatek dydaktyczny
  see: teaching evaluation

doctorates awarded:
  de: Promotionen, Promovierte, abgeschlossene Promotionen, Doktortitel
  en: doctorates awarded
  es: tesis leídas, tesis defendidas, doctores, egresados doctorado
  fr: doctorats délivrés
  it: dottorati conseguiti, dottori di ricerca
  nl: doctoraten, gepromoveerden
  pl: obronione doktoraty, stopień doktora, doktorzy
  see: doctorate, thesis, dissertation, doctoral student
  broader: doctorate

affiliated college:
  de: An-Institut
  en: affiliated college
  es: centro adscrito, centros adscritos
  fr: établissement rattaché
  it: sedi convenzionate
  nl: geassocieerde instelling
  pl: filia uczelni
  see: faculty

endowed chair:
  de: Stiftungsprofessur, Stiftungslehrstuhl
  en: endowed chair
  es: cátedras, cátedra institucional, cátedra de empresa
  fr: chaire d'entreprise
  it: cattedra convenzionata
  nl: leerstoel
  pl: katedra sponsorowana

student origin:
  de: Herkunft der Studierenden, Herkunft Studenten, Studierende Herkunft
  en: student origin
  es: procedencia estudiantes, procedencia alumnado, residencia familiar, lugar de procedencia
  fr: origine des étudiants
  it: provenienza studenti, residenza studenti, iscritti per residenza, provenienza geografica
  nl: herkomst studenten, woonplaats studenten
  pl: pochodzenie studentów
  see: international student, enrolment
  see it: fuori sede

domestic student exchange:
  de: Studierendenmobilität im Inland
  en: domestic student exchange
  es: SICUE, movilidad nacional
  fr: mobilité étudiante nationale
  it: Erasmus italiano
  nl: Erasmus Belgica
  pl: program MOST
  see: student exchange
  broader: student exchange

room use:
  de: Raumbelegung, Raumauslastung, Hörsaalbelegung
  en: room occupancy
  es: ocupación de aulas, ocupación de espacios
  fr: occupation des salles
  it: occupazione aule
  nl: zaalbezetting, lokaalbezetting
  pl: obłożenie sal
  see: classroom, room booking

room booking:
  de: Raumbuchung
  en: room booking
  es: reserva de aulas, reserva de espacios
  fr: réservation de salles
  it: prenotazione aule
  nl: zaalreservering
  pl: rezerwacja sal
  see: room use

university budget:
  de: Hochschulhaushalt, Universitätshaushalt, Unihaushalt, Hochschulausgaben
  en: university budget
  es: presupuesto universidad, presupuesto universitario
  fr: budget de l'université
  it: bilancio di ateneo, bilancio unico, bilancio atenei
  nl: begroting universiteit
  pl: budżet uczelni
  see: university funding, revenue, expenditure

diploma:
  de: Diplom, Diplome, Abschlusszeugnis, Abschlussurkunde
  en: diploma
  es: diploma, títulos expedidos, expedición de títulos
  fr: diplômes délivrés
  it: diploma, diplomi, titoli rilasciati
  nl: diploma, diploma's, studiebewijzen
  pl: dyplom, dyplomy, dyplomów
  see: graduate
  broader: qualification

school commuters:
  de: Schulpendler, Bildungspendler, Ausbildungspendler
  en: school commuters
  es: movilidad escolar
  fr: navetteurs scolaires
  it: pendolarismo scolastico, studenti pendolari
  nl: schoolpendel, leerlingenstromen
  pl: dojazdy do szkół
  see: school transport
  broader: commuting

school site:
  de: Schulstandort
  en: school site
  es: sede escolar
  fr: site scolaire
  it: plessi, plesso, sedi scolastiche, punti di erogazione
  nl: vestigingsplaatsen scholen, schoolvestiging, schoollocatie, onderwijslocatie
  pl: lokalizacja szkół
  see: school
  broader: school

school cluster:
  de: Schulverbund, Schulzentrum
  en: school cluster
  es: agrupación de centros
  fr: groupe scolaire
  it: istituto comprensivo, istituti comprensivi
  nl: scholengemeenschap, scholengroep
  pl: zespół szkół, zespoły szkół
  see: school
  broader: school

before-school care:
  de: Frühbetreuung, Frühhort
  en: before-school care, breakfast club
  es: aula matinal, acogida matinal
  fr: garderie du matin
  it: prescuola, pre scuola, pre-scuola
  nl: voorschoolse opvang
  pl: świetlica poranna
  see: after-school care

textbook grant:
  de: Lernmittelfreiheit, Schulbuchausleihe, Büchergeld
  en: textbook grant
  es: ayudas libros, banco de libros, gratuidad de libros
  fr: aide aux manuels
  it: cedole librarie, buono libri, fornitura libri
  nl: gratis schoolboeken, boekenfonds
  pl: darmowe podręczniki, dotacja podręcznikowa
  see: schoolbook

school meal grant:
  de: Essenszuschuss
  en: school meal grant
  es: beca de comedor, ayudas de comedor, beca comedor
  fr: aide à la cantine
  it: agevolazioni mensa, esenzione mensa
  nl: tussenkomst schoolmaaltijden
  pl: dożywianie uczniów
  see: school meals

newcomer class:
  de: Willkommensklasse, Vorbereitungsklasse
  en: newcomer class
  es: aula de acogida, aula de enlace
  fr: classe d'accueil
  it: classi di accoglienza
  nl: OKAN, onthaalklas, onthaalonderwijs, schakelklas
  pl: oddział przygotowawczy
  see: foreign pupils
  broader: school class

school counselling:
  de: Schulberatung
  en: school counselling
  es: orientación educativa, equipos de orientación
  fr: orientation scolaire
  it: orientamento scolastico, sportello d'ascolto
  nl: CLB
  pl: poradnia psychologiczno-pedagogiczna
  see: school psychologist
  broader: counselling

community school:
  de: offene Schule
  en: community school
  es: escuela comunitaria
  fr: école communautaire
  it: scuole aperte
  nl: brede school, brede scholen
  pl: szkoła środowiskowa
  broader: school
  see de: Stadtteilschule
  see nl: kindcentrum

higher vocational education:
  de: Fachschule, Berufsakademie
  en: higher vocational education
  es: grado superior
  fr: BTS
  it: istituti tecnici superiori, ITS Academy, ITS
  nl: graduaatsopleiding, associate degree
  pl: szkoła policealna
  sv: yrkeshögskola, YH
  see: vocational school, vocational training, apprenticeship, apprentice
  broader: vocational training

medical students:
  de: Medizinstudenten, Medizinstudierende
  en: medical students
  es: estudiantes de medicina
  fr: étudiants en médecine
  it: studenti di medicina
  nl: geneeskundestudenten, studenten geneeskunde
  pl: studenci medycyny
  see: medical education, medical degree
  broader: student

medical degree:
  de: Studiengang Medizin
  en: medical degree
  es: grado en medicina
  fr: cursus de médecine
  it: medicina e chirurgia
  nl: opleiding geneeskunde
  pl: kierunek lekarski
  see: medical students
  broader: degree programme

electronic resources:
  de: elektronische Ressourcen, E-Medien
  en: electronic resources
  es: recursos electrónicos
  fr: ressources électroniques
  it: risorse elettroniche
  nl: elektronische bronnen
  pl: zasoby elektroniczne
  see: e-book, library holdings, electronic journals

electronic journals:
  de: E-Journals
  en: electronic journals
  es: revistas electrónicas
  fr: revues électroniques
  it: periodici elettronici
  nl: elektronische tijdschriften
  pl: czasopisma elektroniczne
  see: electronic resources
  broader: electronic resources

university building:
  de: Universitätsgebäude, Hochschulgebäude, Unigebäude, Uni Gebäude
  en: university building
  es: edificios universitarios, edificios de la universidad, instalaciones universitarias
  fr: bâtiment universitaire
  it: edilizia universitaria, sedi universitarie, edifici di ateneo
  nl: universiteitsgebouw, campusgebouw
  pl: budynki uczelni
  see: campus

academic title:
  de: akademischer Grad, akademische Titel
  en: academic title, academic rank
  es: categoría académica, categoría docente
  fr: grade universitaire
  it: qualifica accademica
  nl: academische graad
  pl: stopnie naukowe, tytuły naukowe
  see: academic staff

guest auditor:
  de: Gasthörer
  en: auditing student
  es: alumno oyente
  fr: auditeur libre
  it: corsi singoli, uditori
  nl: vrije student, toehoorder
  pl: wolny słuchacz

student services:
  de: Studentenwerk, Studierendenwerk
  en: student services
  es: servicios al estudiante, atención al estudiante
  fr: CROUS
  it: servizi agli studenti
  nl: studentenvoorzieningen
  pl: obsługa studentów
  see: student housing, university canteen, student office

student office:
  de: Studierendensekretariat
  en: student office
  es: secretaría de estudiantes
  fr: service de scolarité
  it: segreteria studenti
  nl: studentenadministratie
  see: student services

university election:
  de: Hochschulwahlen, Gremienwahlen
  en: university election
  es: elecciones universitarias
  fr: élections universitaires
  it: elezioni universitarie
  nl: universitaire verkiezingen
  pl: wybory uczelniane
  see: student union, student election, rector election

student election:
  de: Studierendenwahlen
  en: student election
  es: elecciones estudiantiles
  fr: élections étudiantes
  it: elezioni studentesche
  nl: studentenverkiezingen
  pl: wybory studenckie
  see: university election
  broader: university election

rector election:
  de: Rektorwahl
  en: rector election
  es: elecciones a rector
  fr: élection du président d'université
  it: elezione del rettore
  nl: rectorverkiezing
  pl: wybory rektora
  see: university election
  broader: university election

mobility grant:
  de: Auslandsstipendium, Mobilitätsstipendium
  en: mobility grant
  es: becas de movilidad, ayudas de movilidad
  fr: bourse de mobilité
  it: borse di mobilità
  nl: mobiliteitsbeurs
  pl: stypendia zagraniczne
  see: student exchange, scholarship, Erasmus grant
  broader: scholarship

Erasmus grant:
  de: Erasmusstipendium
  en: Erasmus grant
  es: becas Erasmus
  fr: bourse Erasmus
  it: borse Erasmus
  nl: Erasmusbeurs
  pl: stypendium Erasmus
  see: mobility grant
  broader: scholarship

internship abroad:
  de: Auslandspraktikum, Auslandspraktika
  en: internship abroad
  es: prácticas internacionales, Erasmus prácticas
  fr: stage à l'étranger
  it: tirocini all'estero, Erasmus traineeship
  nl: buitenlandse stage
  pl: praktyki zagraniczne
  see: internship, student exchange
  broader: internship
