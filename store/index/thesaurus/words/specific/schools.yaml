# Schools, universities and fields of study: narrow subjects of open data portals.
# See ../../compile.c.

private school:
  da: privatskole
  de: Privatschule
  en: private school
  es: colegio privado, centro privado
  fi: yksityiskoulu
  fr: école privée
  hu: magániskola
  it: scuola privata, scuole non statali
  nl: privéschool, particuliere school
  pl: szkoła prywatna, szkoła niepubliczna, szkoły niepubliczne
  see: charter school, school
  broader: school

charter school:
  da: friskole
  de: Ersatzschule
  en: charter school, state-subsidised private school
  es: colegio concertado, centros concertados, enseñanza concertada
  fr: école sous contrat
  it: scuola paritaria, scuole paritarie
  sv: friskola
  see: private school, school
  broader: private school

state school:
  de: öffentliche Schule
  en: state school, public school
  es: colegio público, centro público
  fr: école publique
  it: scuola statale
  nl: openbare school
  pl: szkoła publiczna
  broader: school

boarding school:
  de: Internatsschule
  en: boarding school
  es: colegio internado
  fr: pensionnat
  it: convitto
  nl: kostschool
  pl: szkoła z internatem
  broader: school

all-day school:
  de: Ganztagsschule
  en: all-day school
  es: escuela a tiempo completo
  fr: école à temps plein
  it: scuola a tempo pieno
  nl: hele dag school
  pl: szkoła całodzienna
  broader: school

type of school:
  de: Schulart, Schulform, Schultyp
  en: type of school
  es: tipo de centro educativo
  fr: type d'école
  it: tipo di scuola
  nl: schooltype, schoolsoort
  pl: typ szkoły
  see: school

class size:
  de: Klassengröße, Klassenstärke
  en: class size
  es: alumnos por aula
  fr: taille des classes
  it: alunni per classe
  nl: klasgrootte
  pl: liczebność klas
  see: school class, pupil-teacher ratio

head teacher:
  de: Schulleiter, Schulleitung
  en: head teacher, headmaster
  es: director de colegio
  fr: chef d'établissement
  it: dirigente scolastico, preside
  nl: schooldirecteur, schoolleider
  pl: dyrektor szkoły
  broader: teacher

school leaver:
  de: Schulabgänger, Schulabsolventen
  en: school leaver
  es: egresados escolares
  fr: sortants du système scolaire
  it: studenti diplomati, diplomati
  nl: schoolverlater, schoolverlaters
  pl: absolwenci szkół
  see: graduate, dropout
  see de: Schulabschlüsse

grade repetition:
  de: Klassenwiederholung, Sitzenbleiber, Klassenwiederholer, Wiederholer
  en: grade repetition
  es: repetición de curso, alumnos repetidores, alumnado repetidor
  fr: redoublement
  it: ripetenti, ripetenze
  nl: zittenblijven, zittenblijvers, schoolse vertraging, doubleren
  pl: drugoroczność, drugoroczni, powtarzanie klasy
  see: academic performance
  see nl: schoolse achterstand

truancy:
  de: Schulschwänzen, Schulabsentismus
  en: truancy
  es: absentismo escolar
  fr: absentéisme scolaire
  it: assenteismo scolastico, evasione scolastica
  nl: spijbelen, schoolverzuim, spijbelaars, problematische afwezigheden
  pl: wagary, wagarowicze
  see: school dropout

compulsory education:
  de: Schulpflicht
  en: compulsory education
  es: educación obligatoria
  fr: scolarité obligatoire
  it: obbligo scolastico
  nl: leerplicht
  pl: obowiązek szkolny
  broader: education

bullying:
  da: mobning
  de: Mobbing
  el: σχολικός εκφοβισμός
  en: bullying
  es: acoso escolar
  fi: kiusaaminen, kiusaamisen
  fr: harcèlement scolaire
  it: bullismo
  nl: pestgedrag, ?pesten
  pl: nękanie w szkole
  sv: mobbning
  see: child protection online, parental control, cyberbullying, school violence

schoolyard:
  de: Schulhof
  en: schoolyard
  es: patio escolar
  fr: cour d'école
  it: cortile scolastico
  nl: schoolplein
  pl: dziedziniec szkolny

school trip:
  de: Klassenfahrt, Schulausflug
  en: school trip
  es: excursión escolar
  fr: sortie scolaire
  it: gita scolastica
  nl: schoolreis
  pl: wycieczka szkolna

school supplies:
  de: Schulbedarf
  en: school supplies
  es: material escolar
  fr: fournitures scolaires
  it: materiale scolastico
  nl: schoolbenodigdheden
  pl: przybory szkolne, wyprawka szkolna
  pt: material escolar
  ro: rechizite
  see: learning materials, schoolbook, school curriculum, worksheet, curriculum

school inspection:
  de: Schulaufsicht, Schulinspektion
  en: school inspection
  es: inspección educativa
  fr: inspection académique
  it: ispezione scolastica
  nl: onderwijsinspectie
  pl: nadzór pedagogiczny

home schooling:
  de: Hausunterricht
  en: home schooling
  es: educación en casa
  fr: instruction en famille
  it: istruzione parentale
  nl: thuisonderwijs
  pl: edukacja domowa
  broader: education

bilingual:
  de: zweisprachig, bilingual
  en: bilingual
  es: bilingüe
  fr: bilingue
  it: bilingue
  nl: tweetalig
  pl: dwujęzyczny
  see: multilingual
  broader: multilingual

physical education:
  de: Sportunterricht, Schulsport
  en: physical education
  es: educación física
  fr: éducation physique
  ga: corpoideachas, corpoideachais
  it: educazione fisica
  nl: lichamelijke opvoeding
  pl: wychowanie fizyczne
  see: physical activity
  broader: education

religious education:
  de: Religionsunterricht
  en: religious education
  es: enseñanza religiosa
  fr: enseignement religieux
  it: insegnamento della religione
  nl: godsdienstonderwijs
  pl: lekcje religii
  broader: education

career guidance:
  de: Berufsberatung, Berufsorientierung
  en: career guidance
  es: orientación profesional, orientación laboral
  fr: orientation professionnelle
  it: orientamento professionale
  nl: loopbaanbegeleiding
  pl: doradztwo zawodowe
  broader: counselling

teacher training:
  de: Lehrerbildung, Lehramt
  en: teacher training
  es: formación del profesorado
  et: õpetajakoolitus, õpetajakoolitused
  fr: formation des enseignants
  it: formazione dei docenti
  nl: lerarenopleiding
  pl: kształcenie nauczycieli
  see: teacher

education spending:
  de: Bildungsausgaben
  en: education spending
  es: gasto en educación
  fr: dépenses d'éducation
  it: spesa per istruzione
  nl: onderwijsuitgaven
  pl: wydatki na oświatę
  broader: public spending

entrance exam:
  cs: přijímací zkoušky, přijímačky
  de: Aufnahmeprüfung
  en: entrance exam
  es: prueba de acceso, pruebas de acceso
  fr: examen d'entrée, concours d'entrée
  it: test di ammissione, test d'ingresso
  nl: toelatingsexamen
  pl: egzamin wstępny
  sk: prijímačky
  see: exam, school-leaving exam, school grades, exam results, standardised test
  broader: exam

semester:
  de: Semester
  en: semester
  es: semestre, cuatrimestre
  fr: semestre
  it: semestre
  nl: semester
  pl: semestr
  see de: Wintersemester, Sommersemester

academic credits:
  de: Leistungspunkte, ECTS, Credits, Kreditpunkte
  en: academic credits, ECTS
  es: créditos ECTS, ECTS, créditos académicos
  fr: crédits ECTS
  it: crediti formativi, CFU
  nl: studiepunten
  pl: punkty ECTS, ECTS
  see: credits earned, credit transfer, credits taken

university rector:
  de: Rektor, Rektorat
  en: university rector, vice-chancellor
  es: rector, rectora, rectorado
  fr: président d'université
  it: rettore
  nl: rector magnificus
  pl: rektor

postdoc:
  de: Postdoktorand
  en: postdoc, postdoctoral
  es: posdoctoral, postdoctoral
  fr: postdoctorat
  it: post-dottorato
  nl: postdoc
  pl: staż podoktorski

honorary doctorate:
  de: Ehrendoktor
  en: honorary doctorate
  es: doctor honoris causa
  fr: docteur honoris causa
  it: laurea honoris causa
  nl: eredoctoraat
  pl: doktor honoris causa

technical university:
  de: Technische Universität, Technische Hochschule
  en: technical university
  es: universidad politécnica
  fr: université de technologie
  it: politecnico
  nl: technische universiteit
  pl: politechnika
  see: university, engineering school
  broader: university

student union:
  de: Studierendenvertretung, Studentenvertretung, Fachschaft, AStA, Studierendenparlament
  en: student union
  es: consejo de estudiantes, delegación de alumnos, representantes de estudiantes
  fr: syndicat étudiant
  it: rappresentanza studentesca, rappresentanti degli studenti
  nl: studentenraad
  pl: samorząd studencki
  see: university election

bibliometrics:
  de: Bibliometrie
  en: bibliometrics
  es: bibliometría
  fr: bibliométrie
  it: bibliometria
  nl: bibliometrie
  pl: bibliometria

science park:
  de: Technologiepark, Wissenschaftspark
  en: science park, technology park
  es: parque tecnológico, parque científico
  fr: technopole
  it: parco tecnologico
  nl: wetenschapspark
  pl: park technologiczny

citizen science:
  bg: гражданска наука
  de: Bürgerwissenschaft
  en: citizen science
  es: ciencia ciudadana
  fr: sciences participatives
  it: scienza partecipata
  nl: burgerwetenschap
  pl: nauka obywatelska

linguistics:
  de: Sprachwissenschaft, Linguistik
  el: γλωσσολογία
  en: linguistics
  es: lingüística
  fr: sciences du langage
  it: glottologia
  nl: taalkunde
  pl: językoznawstwo
  sv: språkvetenskap
  see: language
  broader: humanities

philology:
  de: Philologie
  en: philology
  es: filología
  fr: philologie
  it: filologia
  nl: filologie
  pl: filologia
  ro: filologie
  see: humanities
  broader: humanities

theology:
  de: Theologie
  en: theology
  es: teología
  fr: théologie
  it: teologia
  nl: theologie
  pl: teologia
  broader: humanities

anthropology:
  de: Anthropologie
  en: anthropology
  es: antropología
  fr: anthropologie
  it: antropologia
  nl: antropologie
  pl: antropologia
  broader: social sciences

pedagogy:
  de: Pädagogik, Erziehungswissenschaft
  en: pedagogy
  es: pedagogía
  fr: pédagogie
  it: pedagogia
  nl: pedagogiek
  pl: pedagogika
  ro: pedagogie
  see: education

dialect:
  de: Dialekt, Mundart
  en: dialect
  es: dialecto
  fr: dialecte
  it: dialetto
  nl: dialect
  pl: dialekt, gwara

middle school:
  de: Mittelschule, Sekundarstufe I
  en: middle school, lower secondary
  es: educación secundaria obligatoria, ?ESO
  fr: premier cycle secondaire, collège, collégiens
  it: scuola media, secondaria di primo grado
  nl: middenschool
  pl: gimnazjum
  ro: școală gimnazială, școli gimnaziale, gimnaziu
  see: primary school, secondary school
  broader: secondary school

school class:
  de: Schulklasse
  en: school class, school classes
  es: grupos escolares, unidades escolares
  fr: classes scolaires
  it: classi scolastiche
  nl: schoolklas
  pl: oddziały szkolne, klasy szkolne
  see: class size

school report:
  de: Schulzeugnis, Zeugnisse
  en: school report, report card
  es: boletín de notas
  fr: bulletin scolaire
  it: pagella
  nl: schoolrapport
  pl: świadectwo szkolne, świadectwa szkolne

school library:
  de: Schulbibliothek
  en: school library
  es: biblioteca escolar
  fr: bibliothèque scolaire
  it: biblioteca scolastica
  nl: schoolbibliotheek
  pl: biblioteka szkolna
  broader: library

university library:
  de: Universitätsbibliothek, Unibibliothek, Hochschulbibliothek
  en: university library
  es: biblioteca universitaria
  fr: bibliothèque universitaire
  it: biblioteca universitaria, biblioteche di ateneo, sistema bibliotecario di ateneo
  nl: universiteitsbibliotheek
  pl: biblioteka uniwersytecka, biblioteka uczelniana, biblioteka akademicka
  broader: library

parents' association:
  de: Elternverein
  en: parents' association
  es: asociación de padres, AMPA, AMPAS
  fr: parents d'élèves
  it: associazione genitori
  nl: oudervereniging
  pl: stowarzyszenie rodziców
  see: parents' council
  broader: association

parents' council:
  de: Elternbeirat
  en: parents' council
  es: consejo de padres
  fr: conseil des parents
  it: comitato genitori
  nl: ouderraad, oudercomité
  pl: rada rodziców
  see: parents' association

school psychologist:
  de: Schulpsychologe, schulpsychologischer Dienst
  en: school psychologist
  es: psicólogo escolar
  fr: psychologue scolaire
  it: psicologo scolastico
  nl: schoolpsycholoog
  pl: psycholog szkolny
  see: school counselling

extracurricular activities:
  de: außerschulische Angebote
  en: extracurricular activities
  es: actividades extraescolares, extraescolares
  fr: activités extrascolaires
  it: attività extrascolastiche
  nl: buitenschoolse activiteiten
  pl: zajęcia pozalekcyjne
  see: holiday camp

road safety education:
  de: Verkehrserziehung
  en: road safety education
  es: educación vial
  fr: éducation routière
  it: educazione stradale
  nl: verkeerseducatie
  pl: wychowanie komunikacyjne
  broader: road safety

gifted pupils:
  de: Hochbegabte
  en: gifted pupils
  es: altas capacidades
  fr: élèves surdoués
  it: plusdotazione
  nl: hoogbegaafd
  pl: uczniowie zdolni
  broader: pupil

substitute teacher:
  de: Vertretungslehrer
  el: αναπληρωτές
  en: substitute teacher, supply teacher
  es: profesor sustituto
  fr: enseignant remplaçant
  it: docente supplente
  nl: invalleerkracht
  pl: nauczyciel na zastępstwo
  broader: teacher

summer school:
  de: Sommerschule
  en: summer school
  es: curso de verano
  fr: école d'été
  it: scuola estiva
  nl: zomerschool
  pl: szkoła letnia

double degree:
  de: Doppelabschluss
  en: double degree
  es: doble grado
  fr: double diplôme
  it: doppia laurea
  nl: dubbel diploma
  pl: podwójny dyplom
  broader: degree programme

study places:
  de: Studienplätze, Studienplatz, Aufnahmekapazität
  en: study places
  es: plazas universitarias, plazas ofertadas, oferta de plazas
  fr: capacité d'accueil universitaire
  it: posti universitari, posti programmati
  nl: studieplaatsen
  pl: limit przyjęć, miejsca na studiach, limity przyjęć, limity miejsc
  see: university admission, restricted admission

teaching load:
  de: Lehrdeputat, Lehrstunden, Semesterwochenstunden, Lehrverpflichtung
  en: teaching load
  es: carga docente, dedicación docente, horas de docencia, créditos impartidos, encargo docente
  fr: service d'enseignement
  it: carico didattico, ore di didattica, ore di docenza
  nl: onderwijslast
  pl: pensum dydaktyczne, godziny dydaktyczne, pensum

teaching evaluation:
  de: Lehrevaluation, Lehrveranstaltungsevaluation, Dozentenbewertung
  en: teaching evaluation
  es: evaluación docente, encuestas docentes, evaluación del profesorado
  fr: évaluation des enseignements
  it: valutazione della didattica, opinioni degli studenti
  nl: onderwijsevaluatie
  pl: ocena zajęć dydaktycznych, ocena wykładowców, ankiety studenckie
  see: student satisfaction, teaching merit
  see es: DOCENTIA

business administration:
  de: Betriebswirtschaft
  en: business administration
  es: administración de empresas
  fr: gestion des entreprises
  it: economia aziendale
  nl: bedrijfskunde
  pl: zarządzanie przedsiębiorstwem

spin-off:
  de: Ausgründung
  en: spin-off
  es: spin-off
  fr: essaimage
  it: spin-off
  nl: spin-off
  pl: spółka spin-off
  broader: startup
