# Schools, universities and research: narrow subjects of open data portals. See ../../compile.c.

graduate:
  bg: завършили висше образование
  cs: absolvent
  da: dimittend
  de: Absolvent, Absolventen, Hochschulabsolventen, Studienabschlüsse, Absolventinnen, Uniabsolventen, Absolventenzahlen, Studienabschluss
  el: απόφοιτοι
  en: graduate
  es: graduado, egresado, titulado, egresadas, graduadas, egresos
  et: lõpetajad
  fi: tutkinnon suorittaneet
  fr: diplômé
  hr: diplomirani studenti
  hu: végzettek
  it: laureato, laureati, laureate
  lt: absolventai
  lv: absolventi
  nl: afgestudeerde, gediplomeerden, afgestudeerden, behaalde diploma's
  pl: absolwent, absolwenci, absolwentki, absolwentów, absolwenci uczelni, absolwenci studiów, absolwenci szkół wyższych
  pt: diplomados
  ro: absolvenți
  sk: absolvent
  sl: diplomanti
  sv: examinerade
  see: student, degree programme, school leaver
  see de: Bachelorabsolventen, Masterabsolventen

doctorate:
  bg: докторат
  de: ?Promotion, Promotionsstudium, Doktorat, Promotionsprogramm, Promotionsprogramme
  el: διδακτορικό
  en: doctorate, PhD, doctoral
  es: doctorado, doctoral
  et: doktorantuur
  fr: doctorat
  hr: doktorat
  it: dottorato, dottorati
  lv: doktorantūra
  mt: dottorat
  nl: doctoraat
  pl: doktorat, studia doktoranckie, doktoranckie, doktorskie
  pt: doutoramento
  ro: doctorat
  sl: doktorat
  see: research, student, doctoral student, doctorates awarded, degree programme, scientific publication, bachelor's degree, master's degree
  see es: predoctoral, predoctorales
  broader: academic degree

doctoral student:
  de: Doktorand, Promovierende, Doktorandinnen, Promotionsstudenten
  en: doctoral student, PhD student
  es: doctorando, doctorandos, doctorandas, contrato predoctoral, personal investigador en formación
  fr: doctorant
  it: dottorando, dottorandi
  nl: promovendus, promovendi, doctorandi, doctoraatsstudenten
  pl: doktorant, doktoranci
  see: doctorate, research fellowship, doctorates awarded
  broader: student

thesis:
  bg: дипломна работа
  cs: diplomka, diplomová práce
  de: Abschlussarbeit
  en: thesis, ?theses, dissertation
  es: tesis
  fi: opinnäytetyö
  fr: thèse
  hr: diplomski rad
  hu: szakdolgozat
  it: tesi
  nl: scriptie
  pl: praca dyplomowa
  sk: diplomovka, diplomová práca, diplomoviek
  sl: diplomsko delo
  see: scientific publication, dissertation, final project, academic journal, doctorate, master's thesis

master's students:
  de: Masterstudenten, Masterstudierende
  en: master's students
  es: estudiantes de máster
  fr: étudiants en master
  it: studenti magistrali
  nl: masterstudenten
  pl: studenci studiów magisterskich
  see: master's degree
  broader: student

bachelor's students:
  de: Bachelorstudenten, Bachelorstudierende
  en: bachelor's students, undergraduates
  es: estudiantes de grado, matriculados grado, matrícula grado
  fr: étudiants en licence
  it: studenti triennali
  nl: bachelorstudenten
  pl: studenci studiów licencjackich
  see: bachelor's degree
  broader: student

enrolment:
  de: Einschreibung, Immatrikulation, eingeschrieben, Studierendenzahlen, Studierendenzahl, Studentenzahlen, Studierendenstatistik, Immatrikulierte, immatrikuliert
  en: enrolment, enrollment, enrolled
  es: matrícula, matriculado, matriculación, matriculadas
  fr: inscrits
  it: iscritti, immatricolazioni studenti
  nl: inschrijvingen, ingeschreven, studentenaantallen
  pl: immatrykulacja, zapisy, liczba studentów
  see: student, first-year student, enrolment rate, credits taken, student origin

first-year student:
  de: Studienanfänger, Erstsemester, Neueinschreibungen, Studienanfängerinnen, Neuimmatrikulierte, Erstis
  en: first-year student, freshmen
  es: nuevo ingreso, nuevo acceso, nuevos estudiantes
  fr: primo-entrants
  it: matricole, immatricolati, iscritti al primo anno, avvii di carriera
  nl: eerstejaars, generatiestudenten, instroom studenten, eerstejaarsstudenten
  pl: studenci pierwszego roku, pierwszoroczni, nowi studenci, przyjęci na pierwszy rok, nowo przyjęci studenci
  see: enrolment, student, university admission, entry route
  broader: student

admission grade:
  bg: приемен бал
  cs: bodová hranice přijetí
  da: adgangskvotient
  de: Numerus clausus, Zulassungsnote, NC, Zulassungsgrenzen, Auswahlgrenzen
  el: βάσεις εισαγωγής
  en: admission grade, entry grade
  es: nota de corte, nota de acceso, nota de admisión
  et: vastuvõtulävend
  fi: pisteraja
  fr: note d'admission
  ga: pointí iontrála
  hr: bodovni prag
  hu: felvételi ponthatár
  it: voto di ammissione, punteggio minimo
  lt: stojamasis balas
  lv: uzņemšanas punkti
  mt: punti tad-dħul
  nl: toelatingscijfer
  pl: próg punktowy, progi punktowe
  pt: média de entrada, nota de candidatura
  ro: medie de admitere
  sk: bodová hranica prijatia
  sl: vpisna omejitev
  sv: antagningspoäng
  see: student, exam, restricted admission

student exchange:
  bg: студентски обмен
  cs: studentská výměna
  da: studenterudveksling
  de: Auslandssemester, Auslandsstudium, Austauschstudenten, Studierendenmobilität, Studentenaustausch, Austauschprogramm, Studentenmobilität
  el: ανταλλαγή φοιτητών
  en: student exchange, student mobility
  es: movilidad internacional, programas de movilidad, estudiantado movilidad, movilidad de estudiantes, estudiantes de intercambio, movilidad estudiantil, programas de intercambio, movilidad del estudiantado
  et: üliõpilasvahetus
  fi: opiskelijavaihto
  fr: mobilité étudiante
  ga: malartú mac léinn
  hr: razmjena studenata
  hu: hallgatói csereprogram
  it: mobilità studentesca, mobilità internazionale, mobilità studenti
  lt: studentų mainai
  lv: studentu apmaiņa
  mt: skambju tal-istudenti
  nl: uitwisselingsstudent, studentenmobiliteit
  pl: wymiana studencka, mobilność studentów, wymiana studentów, studia za granicą, wymiana zagraniczna studentów
  pt: intercâmbio de estudantes
  ro: schimb de studenți
  sk: študentská výmena
  sl: študentska izmenjava
  sv: studentutbyte
  see: student, Erasmus
  see de: Auslandsaufenthalt

academic staff:
  bg: академичен състав
  cs: akademičtí pracovníci
  da: videnskabeligt personale
  de: Dozent, Hochschullehrer, Lehrpersonal, Dozentinnen, Lehrende, Hochschuldozenten
  el: ακαδημαϊκό προσωπικό
  en: lecturer, academic staff
  es: profesorado, PDI, personal docente, personal docente e investigador, profesores universitarios, profesoras
  et: akadeemilised töötajad
  fi: opetus- ja tutkimushenkilöstö
  fr: enseignant-chercheur
  ga: foireann acadúil
  hr: akademsko osoblje
  hu: egyetemi oktatók
  it: docenti, personale docente, corpo docente
  lt: akademinis personalas
  lv: akadēmiskais personāls
  mt: persunal akkademiku
  nl: docent, academisch personeel
  pl: wykładowca, wykładowcy, nauczyciele akademiccy, kadra akademicka, wykładowców, kadra naukowa, wykładowcy akademiccy, kadra dydaktyczna
  pt: docentes universitários
  ro: cadre didactice universitare
  sk: akademickí zamestnanci
  sl: visokošolski učitelji
  sv: akademisk personal
  see: teacher, scientist, professor, staff mobility
  broader: staff

professor:
  de: Professor, Professoren, Professorinnen, Professur, Professuren
  en: professor
  es: catedrático
  fr: professeur d'université
  it: professori
  nl: hoogleraar, hoogleraren
  pl: profesor, profesorowie, profesorów
  see: academic staff
  broader: academic staff

faculty:
  bg: факултет
  cs: fakulta
  da: fakultet
  de: Fakultät, Fachbereich
  en: faculty
  es: facultad, facultades
  fi: tiedekunta
  fr: faculté
  hu: ?kar
  it: facoltà
  nl: faculteit
  pl: wydział
  sk: fakulta
  sv: fakultet
  see: university, university department, university of applied sciences, campus, affiliated college

dropout:
  de: Abbruchquote, Abbrecher, Abbrecherquote
  en: dropout
  es: tasa de abandono, abandono de estudios
  fr: décrochage
  it: abbandono degli studi, tasso di abbandono
  nl: uitvalpercentage
  pl: porzucanie nauki
  see: student, school dropout, university dropout, school leaver
  see es: fracaso escolar

school dropout:
  de: Schulabbruch, Schulabbrecher
  en: school dropout, early school leavers, school dropouts
  es: abandono escolar, abandono educativo
  fr: décrochage scolaire
  it: abbandono scolastico, dispersione scolastica, abbandoni scolastici
  mt: tluq bikri mill-iskola
  nl: schooluitval, vroegtijdig schoolverlaten, voortijdig schoolverlaters, vsv, zonder startkwalificatie, ongekwalificeerde uitstroom, voortijdig schoolverlaten
  pl: przedwczesne kończenie nauki
  pt: abandono escolar
  ro: abandon școlar
  see: dropout, education level, university dropout, truancy
  broader: dropout

university dropout:
  bg: отпадане от университета
  cs: studijní neúspěšnost
  da: studiefrafald
  de: Studienabbruch, Studienabbrecher, Studienabbrüche
  el: εγκατάλειψη σπουδών
  en: university dropout
  es: abandono universitario, abandono primer año, dejar la carrera
  et: õpingute katkestamine
  fi: opintojen keskeyttäminen
  fr: abandon universitaire
  ga: fágáil na hollscoile
  hr: odustajanje od studija
  hu: egyetemi lemorzsolódás
  it: abbandoni universitari
  lt: studijų nutraukimas
  lv: studiju pārtraukšana
  mt: tluq mill-università
  nl: studie-uitval
  pl: rezygnacja ze studiów, porzucanie studiów, przerwane studia, rzucić studia
  pt: abandono no ensino superior
  ro: abandon universitar
  sk: zanechanie štúdia
  sl: opustitev študija
  sv: studieavhopp
  see: dropout, school dropout, student retention
  broader: dropout

tuition fee:
  de: Studiengebühren, Studienbeiträge, Semestergebühren
  en: tuition fee, tuition fees
  es: tasas de matrícula, tasas universitarias, precio del crédito, precios de matrícula
  fr: frais de scolarité, droits d'inscription
  it: tasse universitarie, contribuzione studentesca, contributi universitari, gettito contribuzione
  nl: collegegeld, studiegeld, inschrijvingsgeld
  pl: czesne, opłaty za studia, koszt studiów
  pt: propinas
  see: student, fee, sales commission, fee waiver
  broader: fee
  see de: Semesterbeitrag, Studienkosten
  see es: precios públicos

conservatory:
  de: Konservatorium, Musikhochschule
  en: conservatory, conservatoire
  es: conservatorio
  fr: conservatoire
  it: conservatorio
  nl: conservatorium
  pl: akademia muzyczna
  see: music school
  broader: music school

library loan:
  bg: вземане на книги
  cs: půjčit knihu
  da: låne bøger
  de: Ausleihe, Ausleihen, Buchausleihe, Entleihungen, Ausleihzahlen, Buchausleihen, Bücherausleihen, ausgeliehene Bücher, Bücher ausleihen
  en: library loan, borrow books
  es: préstamos bibliotecas, préstamo de libros, préstamos bibliotecarios, préstamo domiciliario, libros prestados
  fi: lainata kirja
  fr: prêts bibliothèque, emprunter un livre
  hr: posudba knjiga
  hu: könyvkölcsönzés
  it: prestiti biblioteche, biblioteche prestiti, prestito librario, libri prestati, prestiti librari, prestito bibliotecario, prestito libri
  nl: uitleningen, ontleningen, uitgeleend, boeken lenen
  pl: wypożyczenia, wypożyczyć książkę
  pt: empréstimo de livros
  ro: împrumut cărți
  sk: požičať knihu
  sl: izposoja knjig
  sv: låna böcker
  see: library, most borrowed books

most borrowed books:
  de: meistgeliehene
  en: most borrowed books
  es: libros más prestados
  fr: livres les plus empruntés
  it: più prestati
  nl: meest uitgeleende boeken
  pl: najczęściej wypożyczane
  see: library loan
  broader: library loan

class timetable:
  bg: учебно разписание
  cs: rozvrh hodin
  da: skoleskema
  de: Stundenplan, Vorlesungsplan, Vorlesungszeiten
  el: ωρολόγιο πρόγραμμα
  en: class timetable, lecture timetable
  es: horario de clases, horarios de asignaturas
  et: tunniplaan
  fi: lukujärjestys
  ga: amchlár ranganna
  hr: raspored sati
  hu: órarend
  it: orario delle lezioni, orario degli insegnamenti
  lt: pamokų tvarkaraštis
  lv: stundu saraksts
  mt: orarju tal-lezzjonijiet
  nl: lesrooster, lessenrooster
  pl: plan zajęć, plan lekcji, rozkład zajęć
  pt: horário das aulas
  ro: orarul cursurilor
  sk: rozvrh hodín
  sl: urnik predavanj
  sv: lektionsschema
  see: course, course catalogue

taught subject:
  de: Lehrveranstaltung, Studienfach, Schulfach, Unterrichtsfach, Studienfächer, Schulfächer, Unterrichtsfächer
  en: taught subject, school subject
  es: asignatura
  fr: unité d'enseignement
  it: insegnamenti, attività formative, attività didattiche
  nl: opleidingsonderdeel, schoolvak, vakken
  pl: przedmioty nauczania, zajęcia dydaktyczne, przedmioty na studiach, przedmioty szkolne, przedmioty studiów
  see: course, degree programme, university lecture, course catalogue, compulsory course

university lecture:
  bg: лекция
  cs: přednáška, přednášek
  de: Vorlesung
  en: ?lecture
  es: clase magistral
  fi: luento
  fr: cours magistral
  hr: predavanje
  it: lezione universitaria
  lv: lekcija
  nl: hoorcollege
  pl: wykład
  sk: prednáška, prednášok
  sl: predavanje
  sv: föreläsning
  see: taught subject, course, course catalogue
  broader: course

course catalogue:
  de: Vorlesungsverzeichnis, Modulhandbuch, Lehrangebot
  en: course catalogue
  es: catálogo de asignaturas
  fr: catalogue des cours
  it: catalogo degli insegnamenti
  nl: studiegids
  pl: katalog przedmiotów
  see: taught subject, university lecture, degree programme, class timetable

curriculum:
  de: Lehrplan, Studienplan, ?Curriculum
  en: curriculum
  es: plan de estudios, planes de estudios
  fr: programme d'études
  it: curricula, piano di studi
  nl: leerplan, ?curriculum
  pl: program nauczania, program studiów, plany studiów
  see: learning materials, degree programme, schoolbook, school curriculum, worksheet, school supplies
  see en: syllabus
  see es: guía docente
  see pl: sylabus

academic performance:
  de: Studienerfolg, Studienleistung, Prüfungserfolg, Leistungsquote
  en: academic performance
  es: rendimiento académico, tasa de rendimiento, tasas académicas, resultados académicos, indicadores de rendimiento, rendimiento escolar
  fr: résultats scolaires
  it: rendimento accademico, successo formativo, rendimento scolastico
  nl: studierendement, studiesucces
  pl: wyniki w nauce, wyniki studentów, oceny studentów, wyniki nauczania
  see: exam, pass rate, grade repetition

pass rate:
  de: Erfolgsquote, Bestehensquote
  en: pass rate, success rate
  es: tasa de éxito
  fr: taux de réussite
  it: tasso di successo
  nl: slaagpercentage, slaagcijfers
  pl: zdawalność
  see: academic performance

length of studies:
  de: Studiendauer
  en: length of studies
  es: duración media de los estudios, duración de los estudios
  fr: durée des études
  it: durata degli studi
  nl: studieduur
  pl: czas trwania studiów
  see: graduate, long-term students, standard period of study

graduation rate:
  de: Abschlussquote, Absolventenquote
  en: graduation rate
  es: tasa de graduación
  fr: taux de diplomation
  it: tasso di laurea
  nl: afstudeerpercentage
  pl: odsetek absolwentów
  see: graduate, standard period of study, study efficiency rate

graduate employment:
  de: Absolventenverbleib, Berufseinstieg, Absolventenstudie, Absolventenbefragung
  en: graduate employment
  es: inserción laboral, empleabilidad, inserción de egresados, empleo de titulados
  fr: insertion professionnelle
  it: condizione occupazionale, occupazione laureati, sbocchi occupazionali
  nl: arbeidsmarktintrede
  pl: losy absolwentów, zatrudnienie absolwentów, praca po studiach
  see: graduate, employment
  see it: AlmaLaurea

international student:
  de: ausländische Studierende, ausländische Studenten, internationale Studierende, Bildungsausländer, Auslandsstudenten
  en: international student
  es: estudiantes extranjeros, alumnado extranjero, estudiantes internacionales
  fr: étudiants étrangers
  it: studenti stranieri, studenti internazionali, iscritti stranieri, immatricolati stranieri
  nl: buitenlandse studenten, internationale studenten
  pl: studenci zagraniczni, cudzoziemcy na studiach, studenci cudzoziemcy, zagraniczni studenci
  see: student, student exchange, student origin, incoming students
  broader: student
  see it: laureati stranieri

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
  de: Klassenzimmer, Unterrichtsräume, Klassenräume
  en: classroom
  es: ?aula, aulas, aulario, espacios docentes
  fr: salle de classe
  it: aule, spazi didattici
  nl: klaslokaal, leslokaal, klaslokalen, leslokalen
  pl: sala lekcyjna, sale lekcyjne, sale dydaktyczne
  see: school, lecture hall, room use

lecture hall:
  de: Hörsaal, Hörsäle, Vorlesungsräume
  en: lecture hall
  es: aula magna
  fr: amphithéâtre
  it: aula universitaria
  nl: collegezaal, collegezalen
  pl: sala wykładowa, sale wykładowe, sal wykładowych
  see: classroom

study room:
  de: Lernraum, Lernplatz, Lernräume, Lernplätze
  en: study room
  es: sala de estudio
  fr: salle d'étude
  it: aule studio, sala studio, sale studio
  nl: bloklocatie, studieplek, studeerplek, studieplaatsen bibliotheek, blokplek, studieruimte
  pl: miejsce do nauki
  see: library, reading room

computer room:
  de: Computerraum, PC-Pool
  en: computer room
  es: aula de informática
  it: aula informatica
  nl: computerruimte, computerlokaal
  pl: pracownia komputerowa
  see: library, public computer

campus:
  de: Campus, Studienstandorte, Hochschulstandorte
  en: campus
  es: campus
  fr: campus
  it: campus
  nl: campus
  pl: kampus
  pt: campus
  see: university, faculty, university of applied sciences, university building

postgraduate course:
  de: Aufbaustudium, Weiterbildungsstudium
  en: postgraduate course
  es: posgrado, títulos propios, postgrado, enseñanzas propias, estudios propios
  fr: troisième cycle
  it: post laurea, corsi di perfezionamento, master di primo livello, master di secondo livello
  nl: postgraduaat
  pl: studia podyplomowe, podyplomowe, podyplomówka
  pt: pós-graduação
  see: master's degree
  see es: estudios no oficiales
  broader: degree programme

language skills:
  de: Sprachkenntnisse
  en: language skills
  es: conocimiento de idiomas, nivel de idiomas
  fr: compétences linguistiques
  it: competenze linguistiche
  nl: talenkennis
  pl: znajomość języków
  see: language course, foreign language, language certificate
  broader: skills

research group:
  de: Forschungsgruppe
  en: research group
  es: grupo de investigación
  fr: équipe de recherche
  it: gruppo di ricerca
  nl: onderzoeksgroep
  pl: zespół badawczy, grupa badawcza
  see: research, research institute

art school:
  de: Kunstschule, Kunsthochschule, Kunstakademie
  en: art school
  es: escuela de arte, enseñanzas artísticas
  fr: école d'art
  it: accademia di belle arti
  nl: kunstacademie
  pl: szkoła artystyczna, szkoła plastyczna
  see: music school
  see it: AFAM

after-school care:
  bg: занималня
  de: Hort, Nachmittagsbetreuung, Ganztagsbetreuung, Horte, Hortplätze, Schulkindbetreuung, Hortplatz
  en: after-school care, after-school club
  es: atención extraescolar
  fi: iltapäiväkerho
  fr: périscolaire, garderie périscolaire
  ga: club iarscoile
  hr: produženi boravak
  hu: napközi
  it: doposcuola, post scuola
  lt: pailginta dienos grupė
  lv: pagarinātā dienas grupa
  mt: klabb wara l-iskola
  nl: buitenschoolse opvang, naschoolse opvang, BSO
  pl: świetlica szkolna, świetlice szkolne
  ro: after school, afterschool
  sk: školský klub detí
  sl: podaljšano bivanje
  sv: fritidshem
  see: holiday camp, kindergarten, before-school care

school street:
  de: Schulstraße
  en: school street
  es: calle escolar
  fr: rue scolaire
  it: strada scolastica
  nl: schoolstraat, schoolstraten
  pl: ulica szkolna
  see: road safety, route to school, kiss and ride, school transport
  broader: road
  see nl: schoolomgeving

route to school:
  da: skolevej
  de: Schulweg
  en: route to school, school route
  es: camino escolar, caminos escolares
  fi: koulumatka
  fr: chemin de l'école
  it: percorso casa-scuola
  nl: schoolroute
  pl: droga do szkoły
  see: school street, school transport

school building:
  de: Schulgebäude, Schulbau
  en: school building
  es: edificio escolar
  fr: bâtiment scolaire
  it: edilizia scolastica, edifici scolastici
  nl: schoolgebouw, onderwijshuisvesting
  pl: budynek szkolny
  see: school, school renovation
  broader: public building

school renovation:
  de: Schulsanierung
  en: school renovation
  es: reforma de colegios
  fr: rénovation des écoles
  it: ristrutturazione scuole
  nl: renovatie scholen
  pl: remont szkół
  see: school building
  broader: renovation
