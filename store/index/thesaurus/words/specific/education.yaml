# Schools, universities and research: narrow subjects of open data portals. See ../../compile.c.

graduate:
  de: Absolvent, Absolventen, Hochschulabsolventen, Studienabschlüsse, Absolventinnen, Bachelorabsolventen, Masterabsolventen, Uniabsolventen, Absolventenzahlen, Studienabschluss
  en: graduate
  es: graduado, egresado, titulado, egresadas, graduadas, egresos
  fr: diplômé
  it: laureato, laureati, diplomati, laureate
  nl: afgestudeerde, gediplomeerden, afgestudeerden, behaalde diploma's
  pl: absolwent, absolwenci, absolwentki, absolwentów
  see: student, degree programme

doctorate:
  de: Doktorand, ?Promotion, Promotionsstudium, Promovierende, Doktorat, Doktorandinnen, Promotionsprogramm, Promotionsprogramme, Promotionsstudenten
  en: doctorate, PhD, doctoral
  es: doctorado, doctorando, predoctoral, predoctorales, doctoral, doctorandos, doctorandas
  fr: doctorat, doctorant
  it: dottorato, dottorando, dottori di ricerca, dottorati, dottorandi
  nl: doctoraat, promovendus, promovendi, doctorandi, doctoraatsstudenten
  pl: doktorat, doktorant, doktoranci, studia doktoranckie, doktoranckie, doktorskie
  see: research, student

thesis:
  de: Dissertation, Doktorarbeit, Abschlussarbeit
  en: thesis, ?theses, dissertation
  es: tesis
  fr: thèse
  it: tesi
  nl: proefschrift, scriptie
  pl: rozprawa doktorska, praca doktorska, praca dyplomowa
  see: scientific publication

master's degree:
  de: Masterstudiengang, Masterstudium, Masterstudenten, Masterstudierende, Masterstudiengänge, Masterabschluss, ?Master
  en: master's degree
  es: máster, másteres
  fr: master
  it: laurea magistrale, lauree magistrali, ?master, laurea specialistica
  nl: masteropleiding, masterstudenten, ?master
  pl: studia magisterskie, studia drugiego stopnia, studia II stopnia, magistrowie, magisterskie, studiów magisterskich
  see: degree programme

bachelor's degree:
  de: Bachelor, Bachelorstudiengang, Bachelorstudenten, Bachelorstudierende, Bachelorstudium, Bachelorstudiengänge, Bachelorabschluss
  en: bachelor's degree, undergraduate
  es: estudios de grado, ?grados, estudiantes de grado, titulaciones de grado, grado universitario, matriculados grado, matrícula grado, egresados grado
  fr: licence universitaire
  it: laurea triennale, lauree triennali, lauree di primo livello, laureati triennali
  nl: bacheloropleiding, bachelor, bachelorstudenten
  pl: licencjat, studia licencjackie, studia pierwszego stopnia, studia I stopnia, licencjackie
  see: degree programme

enrolment:
  de: Einschreibung, Immatrikulation, eingeschrieben, Studierendenzahlen, Studierendenzahl, Studentenzahlen, Studierendenstatistik, Immatrikulierte, immatrikuliert
  en: enrolment, enrollment, enrolled
  es: matrícula, matriculado, matriculación, matriculadas
  fr: inscrits
  it: iscritti, immatricolazioni studenti
  nl: inschrijvingen, ingeschreven, studentenaantallen
  pl: immatrykulacja, zapisy, liczba studentów
  see: student, first-year student

first-year student:
  de: Studienanfänger, Erstsemester, Neueinschreibungen, Studienanfängerinnen, Neuimmatrikulierte, Erstis
  en: first-year student, freshmen
  es: nuevo ingreso, nuevo acceso, nuevos estudiantes
  fr: primo-entrants
  it: matricole, immatricolati, iscritti al primo anno, avvii di carriera
  nl: eerstejaars, generatiestudenten, instroom studenten, eerstejaarsstudenten
  pl: studenci pierwszego roku, pierwszoroczni, nowi studenci
  see: enrolment, student

admission grade:
  de: Numerus clausus, Zulassungsnote, NC, Zulassungsgrenzen, Auswahlgrenzen
  en: admission grade, entry grade
  es: nota de corte, nota de acceso, nota de admisión
  fr: note d'admission
  it: voto di ammissione, punteggio minimo
  nl: toelatingscijfer
  pl: próg punktowy, progi punktowe
  see: student, exam

student exchange:
  de: Erasmus, Auslandssemester, Auslandsstudium, Austauschstudenten, Studierendenmobilität, Studentenaustausch, Austauschprogramm, Studentenmobilität, Auslandsaufenthalt, Erasmusstudenten
  en: student exchange, Erasmus, student mobility
  es: Erasmus, movilidad internacional, programas de movilidad, estudiantado movilidad, movilidad de estudiantes, estudiantes de intercambio, movilidad estudiantil
  fr: Erasmus, mobilité étudiante
  it: Erasmus, mobilità studentesca, mobilità internazionale, mobilità studenti
  nl: Erasmus, uitwisselingsstudent, studentenmobiliteit
  pl: Erasmus, wymiana studencka, mobilność studentów, wymiana studentów, studia za granicą
  see: student

academic staff:
  de: Professor, Professoren, Dozent, Hochschullehrer, Lehrpersonal, Professorinnen, Professur, Professuren, Dozentinnen, Lehrende, Hochschuldozenten
  en: professor, lecturer, academic staff
  es: profesorado, PDI, personal docente, catedrático, personal docente e investigador, profesores universitarios, profesoras
  fr: enseignant-chercheur
  it: docenti, professori, personale docente, corpo docente
  nl: hoogleraar, docent, hoogleraren, academisch personeel
  pl: wykładowca, wykładowcy, profesor, nauczyciele akademiccy, kadra akademicka, profesorowie, profesorów, wykładowców, kadra naukowa, wykładowcy akademiccy, kadra dydaktyczna
  see: teacher, scientist

faculty:
  de: Fakultät, Fachbereich
  en: faculty
  es: facultad
  fr: faculté
  it: facoltà, ?dipartimento
  nl: faculteit
  pl: wydział
  see: university

dropout:
  de: Studienabbruch, Schulabbruch, Abbruchquote, Studienabbrecher, Schulabbrecher, Abbrecher, Abbrecherquote, Studienabbrüche
  en: dropout, early school leavers
  es: tasa de abandono, abandono escolar, abandono universitario, abandono de estudios, abandono educativo, fracaso escolar, abandono primer año
  fr: décrochage
  it: abbandono scolastico, dispersione scolastica, abbandono degli studi, tasso di abbandono, abbandoni universitari, abbandoni scolastici
  nl: schooluitval, schoolverlaters, vroegtijdig schoolverlaten, voortijdig schoolverlaters, studie-uitval, vsv, zonder startkwalificatie, ongekwalificeerde uitstroom
  pl: porzucanie nauki, rezygnacja ze studiów, porzucanie studiów, przerwane studia
  see: student

tuition fee:
  de: Studiengebühren, Semesterbeitrag, Studienbeiträge, Semestergebühren, Studienkosten
  en: tuition fee
  es: precios públicos, tasas de matrícula, tasas universitarias, precio del crédito, precios de matrícula
  fr: frais de scolarité, droits d'inscription
  it: tasse universitarie, contribuzione studentesca, contributi universitari, gettito contribuzione
  nl: collegegeld, studiegeld, inschrijvingsgeld
  pl: czesne, opłaty za studia, koszt studiów
  see: student

research funding:
  de: Forschungsförderung, Drittmittel, Forschungsgelder, Drittmittelprojekte, Drittmitteleinnahmen, Forschungsmittel
  en: research funding, research grant
  es: financiación de la investigación, recursos captados, ayudas a la investigación, fondos de investigación, proyectos competitivos
  fr: financement de la recherche
  it: finanziamenti alla ricerca, fondi di ricerca, progetti finanziati ricerca
  nl: onderzoeksfinanciering
  pl: finansowanie badań, granty badawcze, granty naukowe
  see: research project

music school:
  de: Musikschule, Konservatorium
  en: music school, conservatory
  es: escuela de música, conservatorio
  fr: école de musique, conservatoire
  it: scuola di musica, conservatorio
  nl: muziekschool, kunstonderwijs
  pl: szkoła muzyczna
  see: school, music

library loan:
  de: Ausleihe, Ausleihen, Buchausleihe, Entleihungen, Ausleihzahlen, Buchausleihen, Bücherausleihen, meistgeliehene, ausgeliehene Bücher
  en: library loan
  es: préstamos bibliotecas, préstamo de libros, préstamos bibliotecarios, préstamo domiciliario, libros prestados, libros más prestados
  fr: prêts bibliothèque
  it: prestiti biblioteche, biblioteche prestiti, prestito librario, libri prestati, prestiti librari, più prestati, prestito bibliotecario
  nl: uitleningen, ontleningen, uitgeleend
  pl: wypożyczenia
  see: library

class timetable:
  de: Stundenplan, Vorlesungsplan, Vorlesungszeiten
  en: class timetable, lecture timetable
  es: horario de clases, horarios de asignaturas
  it: orario delle lezioni, orario degli insegnamenti
  nl: lesrooster, lessenrooster
  pl: plan zajęć, plan lekcji, rozkład zajęć
  see: course

taught subject:
  de: Lehrveranstaltung, Vorlesung, Vorlesungsverzeichnis, Studienfach, Schulfach, Unterrichtsfach, Studienfächer, Schulfächer, Unterrichtsfächer, Modulhandbuch, Lehrangebot
  en: taught subject, ?lecture, school subject
  es: asignatura
  fr: unité d'enseignement
  it: insegnamenti, attività formative, attività didattiche
  nl: opleidingsonderdeel, hoorcollege, schoolvak, vakken
  pl: wykład, przedmioty nauczania, zajęcia dydaktyczne, przedmioty na studiach, przedmioty szkolne, przedmioty studiów
  see: course, degree programme

curriculum:
  de: Lehrplan, Studienplan, ?Curriculum
  en: curriculum, syllabus
  es: plan de estudios, guía docente, planes de estudios
  fr: programme d'études
  it: curricula, piano di studi
  nl: leerplan, ?curriculum
  pl: program nauczania, sylabus, program studiów, plany studiów
  see: learning materials, degree programme

academic performance:
  de: Studienerfolg, Studienleistung, Erfolgsquote, Bestehensquote, Prüfungserfolg, Leistungsquote
  en: academic performance, success rate
  es: rendimiento académico, tasa de rendimiento, tasa de éxito, tasas académicas, resultados académicos, indicadores de rendimiento, rendimiento escolar
  fr: taux de réussite
  it: rendimento accademico, successo formativo, rendimento scolastico
  nl: studierendement, studiesucces, slaagpercentage, slaagcijfers
  pl: wyniki w nauce, zdawalność, wyniki studentów, oceny studentów, wyniki nauczania
  see: exam

length of studies:
  de: Studiendauer
  en: length of studies
  es: duración media de los estudios, duración de los estudios
  fr: durée des études
  it: durata degli studi
  nl: studieduur
  pl: czas trwania studiów
  see: graduate

graduation rate:
  de: Abschlussquote, Absolventenquote
  en: graduation rate
  es: tasa de graduación
  fr: taux de diplomation
  it: tasso di laurea
  nl: afstudeerpercentage
  pl: odsetek absolwentów
  see: graduate

graduate employment:
  de: Absolventenverbleib, Berufseinstieg, Absolventenbefragung, Absolventenstudie
  en: graduate employment
  es: inserción laboral, empleabilidad, inserción de egresados, empleo de titulados
  fr: insertion professionnelle
  it: condizione occupazionale, AlmaLaurea, occupazione laureati, sbocchi occupazionali
  nl: arbeidsmarktintrede
  pl: losy absolwentów, zatrudnienie absolwentów, praca po studiach
  see: graduate, employment

international student:
  de: ausländische Studierende, ausländische Studenten, internationale Studierende, Bildungsausländer, Auslandsstudenten
  en: international student
  es: estudiantes extranjeros, alumnado extranjero, estudiantes internacionales
  fr: étudiants étrangers
  it: studenti stranieri, studenti internazionali, iscritti stranieri, immatricolati stranieri, laureati stranieri
  nl: buitenlandse studenten, internationale studenten
  pl: studenci zagraniczni, cudzoziemcy na studiach, studenci cudzoziemcy, zagraniczni studenci
  see: student, student exchange

academic year:
  de: Studienjahr, akademisches Jahr
  en: academic year
  es: curso académico, año académico
  fr: année universitaire
  it: anno accademico, anni accademici
  nl: academiejaar
  pl: rok akademicki
  see: education

school year:
  de: Schuljahr
  en: school year
  es: curso escolar
  fr: année scolaire
  it: anno scolastico
  nl: schooljaar
  pl: rok szkolny
  see: education

field of study:
  de: Fächergruppe, Fachrichtung, Studienbereich, Studienrichtung
  en: field of study
  es: rama de enseñanza, rama de conocimiento, ámbito de estudio, campo de estudio
  fr: domaine d'études
  it: area disciplinare, gruppo disciplinare, classe di laurea
  nl: studiegebied, studierichting
  pl: dziedzina studiów
  see: degree programme

classroom:
  de: Hörsaal, Klassenzimmer, Hörsäle, Unterrichtsräume, Klassenräume, Vorlesungsräume
  en: classroom, lecture hall
  es: ?aula, aulas, aulario, espacios docentes
  fr: salle de classe, amphithéâtre
  it: aule, spazi didattici
  nl: klaslokaal, leslokaal, collegezaal, collegezalen, klaslokalen, leslokalen
  pl: sala wykładowa, sala lekcyjna, sale wykładowe, sale lekcyjne, sale dydaktyczne, sal wykładowych
  see: school

study room:
  de: Lernraum, Lernplatz, Lesesaal, Lernräume, Lernplätze, Lesesäle, Leseplätze
  en: study room
  es: sala de estudio, puestos de lectura
  fr: salle d'étude
  it: aule studio, sala studio, sale studio, posti lettura
  nl: bloklocatie, studieplek, studeerplek, studieplaatsen bibliotheek, blokplek, studieruimte
  pl: czytelnia, miejsce do nauki
  see: library

computer room:
  de: Computerraum, PC-Pool
  en: computer room
  es: aula de informática
  it: aula informatica
  nl: computerruimte, computerlokaal
  pl: pracownia komputerowa
  see: library

campus:
  de: Campus, Studienstandorte, Hochschulstandorte
  en: campus
  es: campus
  fr: campus
  it: campus
  nl: campus
  pl: kampus
  see: university

school-leaving exam:
  de: Abitur, Matura, Abiturienten, Abi, Abiturnoten, Abiturergebnisse
  en: school-leaving exam
  es: selectividad, EBAU, EvAU, PAU, PEvAU
  fr: baccalauréat
  it: esame di maturità, maturandi
  nl: eindexamen
  pl: matura, egzamin maturalny, maturzyści, maturzystów, matury
  see: exam

postgraduate course:
  de: Aufbaustudium, Weiterbildungsstudium
  en: postgraduate course
  es: posgrado, títulos propios, estudios no oficiales, postgrado, enseñanzas propias, estudios propios
  fr: troisième cycle
  it: post laurea, corsi di perfezionamento, master di primo livello, master di secondo livello
  nl: postgraduaat
  pl: studia podyplomowe, podyplomowe, podyplomówka
  see: master's degree

language skills:
  de: Sprachkenntnisse
  en: language skills
  es: conocimiento de idiomas, nivel de idiomas
  fr: compétences linguistiques
  it: competenze linguistiche
  nl: talenkennis
  pl: znajomość języków
  see: language course

research group:
  de: Forschungsgruppe
  en: research group
  es: grupo de investigación
  fr: équipe de recherche
  it: gruppo di ricerca
  nl: onderzoeksgroep
  pl: zespół badawczy, grupa badawcza
  see: research

art school:
  de: Kunstschule, Kunsthochschule, Kunstakademie
  en: art school
  es: escuela de arte, enseñanzas artísticas
  fr: école d'art
  it: accademia di belle arti, AFAM
  nl: kunstacademie
  pl: szkoła artystyczna, szkoła plastyczna
  see: music school

after-school care:
  de: Hort, Nachmittagsbetreuung, Ganztagsbetreuung, Horte, Hortplätze, Schulkindbetreuung, Hortplatz
  en: after-school care
  fr: périscolaire
  it: doposcuola, post scuola
  nl: buitenschoolse opvang, naschoolse opvang, BSO
  pl: świetlica szkolna, świetlice szkolne
  see: holiday camp, kindergarten

school street:
  de: Schulstraße, Schulweg
  en: school street
  es: camino escolar, calle escolar, caminos escolares
  fr: rue scolaire
  it: strada scolastica
  nl: schoolstraat, schoolstraten, schoolroute, schoolomgeving
  pl: ulica szkolna, droga do szkoły
  see: road safety

school building:
  de: Schulgebäude, Schulsanierung, Schulbau
  en: school building
  es: edificio escolar
  fr: bâtiment scolaire
  it: edilizia scolastica, edifici scolastici
  nl: schoolgebouw, onderwijshuisvesting
  pl: budynek szkolny
  see: school

textbook:
  de: Schulbuch, Lehrbuch
  en: textbook
  es: libro de texto
  fr: manuel scolaire
  it: libri di testo
  nl: schoolboek
  pl: podręcznik szkolny, podręczniki
  see: learning materials
