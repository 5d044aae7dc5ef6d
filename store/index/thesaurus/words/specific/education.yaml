# Schools, universities and research: narrow subjects of open data portals. See ../../compile.c.

graduate:
  de: Absolvent, Absolventen, Hochschulabsolventen, Studienabschlüsse
  en: graduate
  es: graduado, egresado, titulado
  fr: diplômé
  it: laureato, laureati, diplomati
  nl: afgestudeerde, gediplomeerden
  pl: absolwent, absolwenci
  see: student, degree programme

doctorate:
  de: Doktorand, ?Promotion, Promotionsstudium, Promovierende, Doktorat
  en: doctorate, PhD, doctoral
  es: doctorado, doctorando
  fr: doctorat, doctorant
  it: dottorato, dottorando, dottori di ricerca
  nl: doctoraat, promovendus, promovendi
  pl: doktorat, doktorant, doktoranci, studia doktoranckie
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
  de: Masterstudiengang, Masterstudium
  en: master's degree
  es: máster, másteres
  fr: master
  it: laurea magistrale, lauree magistrali
  nl: masteropleiding
  pl: studia magisterskie
  see: degree programme

bachelor's degree:
  de: Bachelor, Bachelorstudiengang
  en: bachelor's degree, undergraduate
  es: estudios de grado, ?grados
  fr: licence universitaire
  it: laurea triennale, lauree triennali
  nl: bacheloropleiding, bachelor
  pl: licencjat, studia licencjackie
  see: degree programme

enrolment:
  de: Einschreibung, Immatrikulation, eingeschrieben
  en: enrolment, enrollment, enrolled
  es: matrícula, matriculado, matriculación
  fr: inscrits
  it: iscritti, immatricolati, immatricolazioni studenti
  nl: inschrijvingen, ingeschreven
  pl: immatrykulacja, zapisy
  see: student

first-year student:
  de: Studienanfänger, Erstsemester
  en: first-year student, freshmen
  es: nuevo ingreso
  fr: primo-entrants
  it: matricole
  nl: eerstejaars
  pl: studenci pierwszego roku
  see: student

admission grade:
  de: Numerus clausus, Zulassungsnote
  en: admission grade, entry grade
  es: nota de corte, nota de acceso
  fr: note d'admission
  it: voto di ammissione
  nl: toelatingscijfer
  pl: próg punktowy, progi punktowe
  see: student, exam

student exchange:
  de: Erasmus, Auslandssemester, Auslandsstudium, Austauschstudenten, Studierendenmobilität
  en: student exchange, Erasmus, student mobility
  es: Erasmus, movilidad internacional, programas de movilidad, estudiantado movilidad
  fr: Erasmus, mobilité étudiante
  it: Erasmus, mobilità studentesca
  nl: Erasmus, uitwisselingsstudent
  pl: Erasmus, wymiana studencka
  see: student

academic staff:
  de: Professor, Professoren, Dozent, Hochschullehrer, Lehrpersonal
  en: professor, lecturer, academic staff
  es: profesorado, PDI, personal docente, catedrático, personal docente e investigador
  fr: enseignant-chercheur
  it: docenti, professori
  nl: hoogleraar, docent, hoogleraren, academisch personeel
  pl: wykładowca, wykładowcy, profesor, nauczyciele akademiccy, kadra akademicka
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
  de: Studienabbruch, Schulabbruch, Abbruchquote, Studienabbrecher
  en: dropout, early school leavers
  es: tasa de abandono, abandono escolar
  fr: décrochage
  it: abbandono scolastico, dispersione scolastica, abbandono degli studi
  nl: schooluitval, schoolverlaters, vroegtijdig schoolverlaten, voortijdig schoolverlaters, studie-uitval
  pl: porzucanie nauki
  see: student

tuition fee:
  de: Studiengebühren
  en: tuition fee
  es: precios públicos, tasas de matrícula
  fr: frais de scolarité, droits d'inscription
  it: tasse universitarie, contribuzione studentesca
  nl: collegegeld, studiegeld
  pl: czesne
  see: student

research funding:
  de: Forschungsförderung, Drittmittel, Forschungsgelder
  en: research funding, research grant
  es: financiación de la investigación, recursos captados, ayudas a la investigación
  fr: financement de la recherche
  it: finanziamenti alla ricerca
  nl: onderzoeksfinanciering
  pl: finansowanie badań, granty badawcze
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
  de: Ausleihe, Ausleihen, Buchausleihe
  en: library loan
  es: préstamos bibliotecas, préstamo de libros
  fr: prêts bibliothèque
  it: prestiti biblioteche, biblioteche prestiti
  nl: uitleningen
  pl: wypożyczenia
  see: library

class timetable:
  de: Stundenplan, Vorlesungsplan, Vorlesungszeiten
  en: class timetable, lecture timetable
  es: horario de clases
  it: orario delle lezioni, orario degli insegnamenti
  nl: lesrooster, lessenrooster
  pl: plan zajęć, plan lekcji, rozkład zajęć
  see: course

taught subject:
  de: Lehrveranstaltung, Vorlesung, Vorlesungsverzeichnis, Studienfach, Schulfach, Unterrichtsfach
  en: taught subject, ?lecture, school subject
  es: asignatura
  fr: unité d'enseignement
  it: insegnamenti
  nl: opleidingsonderdeel, hoorcollege, schoolvak
  pl: wykład, przedmioty nauczania, zajęcia dydaktyczne
  see: course, degree programme

curriculum:
  de: Lehrplan, Studienplan, ?Curriculum
  en: curriculum, syllabus
  es: plan de estudios, guía docente
  fr: programme d'études
  it: curricula, piano di studi
  nl: leerplan, ?curriculum
  pl: program nauczania, sylabus, program studiów
  see: learning materials, degree programme

academic performance:
  de: Studienerfolg, Studienleistung, Erfolgsquote
  en: academic performance, success rate
  es: rendimiento académico, tasa de rendimiento, tasa de éxito, tasas académicas
  fr: taux de réussite
  it: rendimento accademico
  nl: studierendement, studiesucces, slaagpercentage
  pl: wyniki w nauce, zdawalność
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
  de: Absolventenverbleib, Berufseinstieg
  en: graduate employment
  es: inserción laboral, empleabilidad
  fr: insertion professionnelle
  it: condizione occupazionale
  nl: arbeidsmarktintrede
  pl: losy absolwentów
  see: graduate, employment

international student:
  de: ausländische Studierende, ausländische Studenten, internationale Studierende
  en: international student
  es: estudiantes extranjeros, alumnado extranjero, estudiantes internacionales
  fr: étudiants étrangers
  it: studenti stranieri, studenti internazionali
  nl: buitenlandse studenten, internationale studenten
  pl: studenci zagraniczni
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
  de: Fächergruppe, Fachrichtung
  en: field of study
  es: rama de enseñanza, rama de conocimiento
  fr: domaine d'études
  it: area disciplinare
  nl: studiegebied, studierichting
  pl: dziedzina studiów
  see: degree programme

classroom:
  de: Hörsaal, Klassenzimmer
  en: classroom, lecture hall
  es: ?aula, aulas
  fr: salle de classe, amphithéâtre
  it: aule
  nl: klaslokaal, leslokaal
  pl: sala wykładowa, sala lekcyjna
  see: school

study room:
  de: Lernraum, Lernplatz, Lesesaal
  en: study room
  es: sala de estudio, puestos de lectura
  fr: salle d'étude
  it: aule studio, sala studio
  nl: bloklocatie, studieplek, studeerplek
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
  de: Campus
  en: campus
  es: campus
  fr: campus
  it: campus
  nl: campus
  pl: kampus
  see: university

school-leaving exam:
  de: Abitur, Matura
  en: school-leaving exam
  es: selectividad, EBAU, EvAU
  fr: baccalauréat
  it: esame di maturità
  nl: eindexamen
  pl: matura, egzamin maturalny
  see: exam

postgraduate course:
  de: Aufbaustudium, Weiterbildungsstudium
  en: postgraduate course
  es: posgrado, títulos propios, estudios no oficiales
  fr: troisième cycle
  it: post laurea
  nl: postgraduaat
  pl: studia podyplomowe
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
  de: Hort, Nachmittagsbetreuung, Ganztagsbetreuung
  en: after-school care
  fr: périscolaire
  it: doposcuola
  nl: buitenschoolse opvang, naschoolse opvang
  pl: świetlica szkolna
  see: holiday camp, kindergarten

school street:
  de: Schulstraße, Schulweg
  en: school street
  es: camino escolar, calle escolar
  fr: rue scolaire
  it: strada scolastica
  nl: schoolstraat, schoolstraten, schoolroute, schoolomgeving
  pl: ulica szkolna, droga do szkoły
  see: road safety

school building:
  de: Schulgebäude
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
