# Specific subjects of open data portals, in seven languages. A concept here is preferred to a
# broader one in another file that has the same word: a search for divorces should not find
# marriages. The broader concept still supplies the words of the languages that are missing here.

# Population and civil status

divorce:
  de: Scheidung, Ehescheidung
  en: divorce
  es: divorcio
  fr: divorce
  it: divorzio
  nl: echtscheiding
  pl: rozwód, rozwody
  see: marriage

marriages:
  de: Eheschließung, Heirat, Ehe, Ehen
  en: marriage
  es: matrimonio
  fr: mariage
  it: matrimonio, matrimoni
  nl: huwelijk, huwelijksakte
  pl: małżeństwo, małżeństw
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
  de: Auswanderer, Auswanderung, Fortzüge, Wegzüge
  en: emigrant, emigration
  es: emigrante, emigración
  fr: émigré, émigration
  it: emigrati, emigrazione, residenti all'estero
  nl: emigrant, emigratie
  pl: emigranci, emigracja
  see: migration

nationality:
  de: Nationalität, Staatsangehörigkeit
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
  it: sesso, genere
  nl: geslacht
  pl: płeć, płci
  see: women, men

# Elections

voter turnout:
  de: Wahlbeteiligung
  en: voter turnout, turnout
  es: participación electoral
  fr: participation électorale, taux de participation
  it: affluenza, partecipazione elezioni, partecipazione elettorale
  nl: opkomst, verkiezingsopkomst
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
  nl: kiesdistrict, kieskring
  pl: okręg wyborczy, obwód głosowania
  see: polling station

# Administration

council resolution:
  de: Ratsbeschluss, Ratsbeschlüsse, Beschluss, Beschlüsse
  en: council resolution, council decision
  es: acuerdos del pleno, resolución municipal
  fr: délibération
  it: delibera, deliberazione, determina, provvedimenti
  nl: raadsbesluit, collegebesluit
  pl: uchwała
  see: city council

staff:
  de: Personal, Mitarbeiter, Beschäftigte, Belegschaft
  en: staff, personnel, employees
  es: plantilla, empleados, ?personal
  fr: personnel, effectifs
  it: personale, dipendenti
  nl: personeel, medewerkers
  pl: pracownicy, personel, kadra
  see: civil servant

absenteeism:
  de: Fehlzeiten, Abwesenheitsquote
  en: absenteeism, absence rate
  es: absentismo
  fr: absentéisme
  it: tassi di assenza, assenteismo
  nl: verzuim, afwezigheid
  pl: absencja, nieobecności
  see: sick leave

revenue:
  de: Einnahmen
  en: revenue
  es: ingresos, recaudación
  fr: recettes
  it: entrate, entrata, incassi
  nl: ontvangsten, inkomsten
  pl: wpływy, przychody
  see: public budget

expenditure:
  de: Ausgaben
  en: expenditure, spending, expenses
  es: gastos, gasto
  fr: dépenses
  it: spese, spesa, uscite
  nl: uitgaven
  pl: wydatki
  see: public spending, public budget

municipal property:
  de: Liegenschaften, städtisches Eigentum
  en: municipal property, public property
  es: patrimonio municipal, bienes inmuebles
  fr: patrimoine immobilier
  it: patrimonio immobiliare, immobili comunali, immobili pubblici
  nl: stadseigendom, eigendommen, gemeentelijk vastgoed
  pl: mienie komunalne
  see: real estate, public building

traffic fine:
  de: Bußgeld, Strafzettel, Knöllchen
  en: traffic fine, parking fine
  es: multa
  fr: amende, contravention
  it: multa, multe, sanzioni, contravvenzioni
  nl: boete, bekeuring
  pl: mandat, mandaty
  see: traffic offence

police station:
  de: Polizeiwache, Polizeirevier, Polizeistation, Polizeidienststelle
  en: police station
  es: comisaría
  fr: commissariat, poste de police
  it: commissariato, stazione di polizia, questura
  nl: politiekantoor, politiebureau
  pl: posterunek policji, komisariat, komenda policji
  see: police

fire station:
  de: Feuerwache, Feuerwehrwache, Feuerwehrhaus
  en: fire station
  es: parque de bomberos, estación de bomberos
  fr: caserne de pompiers
  it: caserma dei pompieri, caserma vigili del fuoco
  nl: brandweerkazerne, brandweerpost
  pl: remiza, remiza strażacka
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

# Education and research

graduate:
  de: Absolvent, Absolventen, Hochschulabsolventen, Studienabschlüsse
  en: graduate
  es: graduado, egresado, titulado
  fr: diplômé
  it: laureato, laureati, diplomati
  nl: afgestudeerde
  pl: absolwent, absolwenci
  see: student, degree programme

doctorate:
  de: Promotion, Doktorand, Promotionsstudium
  en: doctorate, PhD, doctoral
  es: doctorado, doctorando
  fr: doctorat, doctorant
  it: dottorato, dottorando
  nl: doctoraat, promovendus
  pl: doktorat, doktorant, doktoranci, studia doktoranckie
  see: research, student

thesis:
  de: Dissertation, Doktorarbeit, Abschlussarbeit
  en: thesis, theses, dissertation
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
  it: laurea magistrale
  nl: masteropleiding
  pl: studia magisterskie
  see: degree programme

bachelor's degree:
  de: Bachelor, Bachelorstudiengang
  en: bachelor's degree, undergraduate
  es: estudios de grado, grados
  fr: licence universitaire
  it: laurea triennale
  nl: bacheloropleiding
  pl: licencjat, studia licencjackie
  see: degree programme

enrolment:
  de: Einschreibung, Immatrikulation, eingeschrieben
  en: enrolment, enrollment, enrolled
  es: matrícula, matriculado, matriculación
  fr: inscrits
  it: iscritti, immatricolati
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
  es: profesorado, PDI, personal docente, catedrático
  fr: enseignant-chercheur
  it: docenti, professori
  nl: hoogleraar, docent
  pl: wykładowca, wykładowcy, profesor, nauczyciele akademiccy
  see: teacher, scientist

faculty:
  de: Fakultät, Fachbereich
  en: faculty
  es: facultad
  fr: faculté
  it: facoltà, dipartimento
  nl: faculteit
  pl: wydział
  see: university

dropout:
  de: Studienabbruch, Schulabbruch, Abbruchquote, Studienabbrecher
  en: dropout
  es: tasa de abandono, abandono escolar
  fr: décrochage
  it: abbandono scolastico, dispersione scolastica
  nl: schooluitval, schoolverlaters
  pl: porzucanie nauki
  see: student

tuition fee:
  de: Studiengebühren
  en: tuition fee
  es: precios públicos, tasas de matrícula
  fr: frais de scolarité
  it: tasse universitarie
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

# Streets and public space

house number:
  de: Hausnummer
  en: house number
  es: número de portal, número de policía
  fr: numéro de voirie
  it: numero civico, numeri civici, civici
  nl: huisnummer
  pl: numer domu, numery domów, punkty adresowe
  see: address

street directory:
  de: Straßenverzeichnis, Straßenliste
  en: street directory, street list
  es: callejero
  fr: filaire de voies, liste des rues
  it: stradario, viario, toponimi stradali, aree di circolazione
  nl: stratenlijst, straatnamen, stratenregister
  pl: wykaz ulic, spis ulic
  see: street name, road

pedestrian zone:
  de: Fußgängerzone, Fußgängerbereich, autofrei
  en: pedestrian zone, pedestrian area, car-free
  es: zona peatonal, calle peatonal, área peatonal
  fr: zone piétonne, aire piétonne
  it: area pedonale, aree pedonali, zona pedonale, circolazione pedonale
  nl: voetgangerszone, voetgangersgebied, voetgangersstraat, autovrij
  pl: strefa piesza, deptak
  see: pedestrian

pavement:
  de: Gehweg, Bürgersteig
  en: pavement, sidewalk
  es: acera
  fr: trottoir
  it: marciapiede
  nl: voetpad, stoep, trottoir
  pl: chodnik
  see: pedestrian

pedestrian crossing:
  de: Zebrastreifen, Fußgängerüberweg
  en: pedestrian crossing, crosswalk
  es: paso de peatones, paso de cebra
  fr: passage piéton
  it: attraversamento pedonale, strisce pedonali
  nl: zebrapad, oversteekplaats
  pl: przejście dla pieszych
  see: pedestrian

road marking:
  de: Fahrbahnmarkierung, Straßenmarkierung
  en: road marking
  es: marcas viales, señalización horizontal
  fr: marquage au sol
  it: segnaletica orizzontale
  nl: wegmarkering
  pl: oznakowanie poziome
  see: road

speed camera:
  de: Blitzer, Radarfalle, Geschwindigkeitsmessung
  en: speed camera
  es: radar de velocidad, radares fijos
  fr: radar automatique
  it: autovelox
  nl: flitspaal, trajectcontrole
  pl: fotoradar
  see: speed limit

one-way street:
  de: Einbahnstraße
  en: one-way street
  es: sentido único
  fr: sens unique
  it: senso unico
  nl: eenrichtingsverkeer, rijrichting
  pl: ulica jednokierunkowa
  see: road

road closure:
  de: Straßensperrung, Umleitung, Sperrung
  en: road closure, detour
  es: corte de tráfico, cortes de calles, desvío
  fr: déviation, route barrée
  it: chiusura strade, deviazione
  nl: omleiding, wegafsluiting
  pl: objazd, zamknięcie drogi
  see: road works

restricted traffic zone:
  de: Zufahrtsbeschränkung
  en: restricted traffic zone
  es: zona de tráfico restringido
  fr: zone à trafic limité
  it: ZTL, zona a traffico limitato
  nl: autoluw, toegangsbeperking
  pl: strefa ograniczonego ruchu
  see: low-emission zone

bench:
  de: Sitzbank, Sitzbänke, Parkbank, Parkbänke
  en: bench, benches
  es: bancos públicos
  fr: banc public
  it: panchina
  nl: zitbank, zitmeubilair
  pl: ławka, ławki
  see: street furniture

litter bin:
  de: Papierkorb, Papierkörbe, Mülleimer, Abfalleimer
  en: litter bin, trash can
  es: papelera
  fr: corbeille de rue
  it: cestino, cestini
  nl: papiermand, vuilnisbak, afvalbak, prullenbak
  pl: kosz na śmieci, kosze na śmieci
  see: waste container

bottle bank:
  de: Glascontainer, Altglas, Altglascontainer
  en: bottle bank, glass container
  es: contenedor de vidrio
  fr: colonne à verre, conteneur à verre
  it: campana del vetro
  nl: glascontainer, glasbol, glasbak
  pl: pojemnik na szkło
  see: waste container, recycling

fountain:
  de: Brunnen, Springbrunnen
  en: fountain
  es: fuente ornamental
  fr: fontaine
  it: fontana
  nl: fontein, sierfontein
  pl: fontanna
  see: drinking fountain

billboard:
  de: Werbetafel, Plakatwand, Litfaßsäule
  en: billboard, notice board
  es: valla publicitaria
  fr: panneau d'affichage
  it: impianti pubblicitari, postazioni pubblicitarie, affissioni
  nl: aanplakbord, reclamebord
  pl: tablica ogłoszeń, billboard
  see: street furniture

town square:
  de: Stadtplatz, Stadtplätze
  en: town square
  es: plaza pública
  fr: place publique
  it: piazza
  nl: plein, pleinen
  pl: plac miejski
  see: public space

street art:
  de: Straßenkunst, Graffiti, Wandbild
  en: street art, graffiti, mural
  es: arte urbano, grafiti
  fr: art urbain, graffiti
  it: arte urbana, murales
  nl: straatkunst, kunst op straat, graffiti
  pl: sztuka uliczna, mural, graffiti
  see: public art

# Transport

disabled parking:
  de: Behindertenparkplatz, Behindertenparkplätze
  en: disabled parking, accessible parking
  es: aparcamiento para discapacitados, plazas movilidad reducida, aparcamiento minusválidos
  fr: stationnement handicapé, stationnement PMR
  it: parcheggio disabili, sosta disabili, stalli disabili
  nl: gehandicaptenparkeerplaats, mindervalideplaats, parkeerplaats voor personen met een handicap
  pl: parking dla niepełnosprawnych, miejsca dla niepełnosprawnych
  see: parking, accessibility

parking meter:
  de: Parkscheinautomat, Parkuhr, Parkautomat
  en: parking meter
  es: parquímetro
  fr: horodateur, parcmètre
  it: parcometro, parchimetro
  nl: parkeerautomaat, parkeerautomaten, parkeermeter
  pl: parkomat, parkometr
  see: parking fee

parking ban:
  de: Parkverbot, Halteverbot
  en: parking ban
  es: prohibido aparcar
  fr: stationnement interdit
  it: divieto di sosta
  nl: parkeerverbod
  pl: zakaz parkowania
  see: parking

loading zone:
  de: Ladezone, Lieferzone
  en: loading zone, loading bay
  es: carga y descarga
  fr: aire de livraison
  it: carico e scarico
  nl: losplaats, laadzone
  pl: miejsca dostaw
  see: parking, delivery

taxi rank:
  de: Taxistand, Taxistände
  en: taxi rank, taxi stand
  es: parada de taxi
  fr: station de taxi
  it: posteggio taxi
  nl: taxistandplaats, standplaatsen taxi
  pl: postój taksówek, postoje taksówek
  see: taxi

bus shelter:
  de: Wartehäuschen, Fahrgastunterstand
  en: bus shelter
  es: marquesina
  fr: abribus
  it: pensilina
  nl: wachthuisje, schuilhuisje
  pl: wiata przystankowa
  see: bus stop

bicycle counter:
  de: Fahrradzählstelle, Radzählstelle, Fahrradzähler, Radverkehrszählung
  en: bicycle counter, bike counter, cycle count
  es: aforo de bicicletas, contador de bicicletas
  fr: compteur vélo, comptage vélo
  it: contabici, conteggio biciclette
  nl: fietstelpaal, fietstelpalen, fietstelling
  pl: licznik rowerów, liczniki rowerowe
  see: traffic count, bicycle

mooring:
  de: Liegeplatz, Liegeplätze, Anlegestelle
  en: mooring, berth
  es: amarre, atraque
  fr: amarrage
  it: ormeggio
  nl: ligplaats, meerpaal, steiger
  pl: miejsce cumowania, przystań
  see: marina, seaport

# Environment

noise map:
  de: Lärmkarte, Lärmkartierung
  en: noise map
  es: mapa de ruido, mapa acústico
  fr: carte de bruit
  it: mappatura acustica, mappa del rumore
  nl: geluidskaart, geluidsbelastingskaart, geluidsbelasting
  pl: mapa hałasu, mapa akustyczna
  see: noise

heat map:
  de: Hitzekarte, Hitzebelastung
  en: heat stress map
  es: mapa de calor
  fr: carte de chaleur
  it: mappa del calore
  nl: hittekaart, hittestress
  pl: mapa ciepła
  see: urban heat island

sewage treatment plant:
  de: Kläranlage, Klärwerk
  en: sewage treatment plant, wastewater treatment plant
  es: depuradora, EDAR
  fr: station d'épuration
  it: depuratore, impianto di depurazione
  nl: rwzi, waterzuiveringsinstallatie, rioolwaterzuivering
  pl: oczyszczalnia, oczyszczalnia ścieków
  see: wastewater

ditch:
  de: Graben, Gräben, Wassergraben
  en: ditch
  es: acequia, cuneta
  fr: fossé
  it: fosso, canale di scolo
  nl: gracht, sloot
  pl: rów melioracyjny
  see: river

composting:
  de: Kompost, Kompostierung
  en: compost, composting
  es: compostaje
  fr: compostage
  it: compostaggio
  nl: composteren, compost
  pl: kompostowanie, kompostownik
  see: biowaste

allotment:
  de: Kleingarten, Kleingärten, Schrebergarten, Schrebergärten, Gemeinschaftsgarten, Gemeinschaftsgärten
  en: allotment, community garden
  es: huerto urbano, huerto comunitario
  fr: jardin partagé, jardins familiaux
  it: orto urbano, orti urbani
  nl: volkstuin, samentuin, moestuin
  pl: ogródki działkowe, ogrody działkowe, ogród społeczny
  see: garden

soil sealing:
  de: Flächenverbrauch, Bodenversiegelung, Versiegelung
  en: soil sealing, land take
  es: sellado del suelo
  fr: artificialisation des sols
  it: consumo di suolo, consumo del suolo
  nl: verharding, ruimtebeslag
  pl: uszczelnienie gleby
  see: land use

hail:
  de: Hagel
  en: hail
  es: granizo
  fr: grêle
  it: grandine
  nl: hagel
  pl: gradobicie
  see: storm

wind turbine:
  de: Windrad, Windräder, Windkraftanlage, Windenergieanlage
  en: wind turbine
  es: aerogenerador
  fr: éolienne
  it: pala eolica, aerogeneratore, impianto eolico
  nl: windturbine, windmolen
  pl: turbina wiatrowa, wiatrak, elektrownia wiatrowa
  see: wind power

# Leisure and daily life

dog park:
  de: Hundewiese, Hundeauslauf, Hundeauslaufgebiet, Hundezone, Hundefreilauf
  en: dog park, off-leash area
  es: área canina, parque para perros, pipicán
  fr: parc canin, caniparc
  it: area cani, area sgambamento
  nl: hondenloopzone, hondenlosloopgebied, hondenweide, losloopzone
  pl: wybieg dla psów
  see: dog, park

sports hall:
  de: Sporthalle, Turnhalle
  en: sports hall
  es: pabellón deportivo, polideportivo
  fr: gymnase, salle de sport
  it: palazzetto dello sport, palestra comunale
  nl: sporthal, sportzaal
  pl: hala sportowa
  see: sports facility

youth centre:
  de: Jugendzentrum, Jugendzentren, Jugendhaus, Jugendclub, Jugendtreff
  en: youth centre, youth club
  es: centro juvenil, casa de la juventud
  fr: maison des jeunes
  it: centro giovanile
  nl: jeugdhuis, jeugdcentrum, jongerencentrum
  pl: klub młodzieżowy, świetlica
  see: young people

place of worship:
  de: Gotteshaus, Gotteshäuser, Gebetshaus
  en: place of worship
  es: lugar de culto
  fr: lieu de culte
  it: luogo di culto
  nl: gebedshuis
  pl: miejsce kultu, świątynia
  see: religion

church:
  de: Kirche, Pfarrei
  en: church, parish
  es: iglesia, parroquia
  fr: église, paroisse
  it: chiesa, chiese, parrocchia, parrocchie
  nl: kerk, parochie
  pl: kościół, kościoły, parafia
  see: religion

mosque:
  de: Moschee
  en: mosque
  es: mezquita
  fr: mosquée
  it: moschea
  nl: moskee
  pl: meczet
  see: religion

concert hall:
  de: Konzertsaal, Konzerthaus
  en: concert hall
  es: sala de conciertos, auditorio
  fr: salle de concert
  it: sala concerti, auditorium
  nl: concertzaal
  pl: sala koncertowa, filharmonia
  see: concert, music

funfair:
  de: Kirmes, Jahrmarkt, Volksfest, Rummel
  en: funfair
  es: feria de atracciones
  fr: fête foraine
  it: luna park
  nl: kermis, foor
  pl: wesołe miasteczko
  see: festival

street market:
  de: Wochenmarkt, Wochenmärkte, Straßenmarkt
  en: street market, weekly market, farmers' market
  es: mercadillo, mercado semanal
  fr: marché hebdomadaire, marché de plein air
  it: mercato settimanale, mercati settimanali, mercato rionale
  nl: weekmarkt, openbare markt, ambulante handel
  pl: targowisko, bazar
  see: market

bakery:
  de: Bäckerei, Bäcker
  en: bakery
  es: panadería
  fr: boulangerie
  it: panificio, panetteria
  nl: bakker, bakkerij
  pl: piekarnia
  see: bread, shop

butcher:
  de: Metzgerei, Fleischerei, Metzger
  en: butcher
  es: carnicería
  fr: boucherie
  it: macelleria
  nl: slager, slagerij
  pl: sklep mięsny, rzeźnik
  see: meat, shop

pub:
  de: Kneipe, Café, Cafés
  en: pub, café
  es: cafetería, bares
  fr: café, bistrot
  it: caffetteria
  nl: café, cafés, kroeg
  pl: kawiarnia, pub
  see: restaurant, nightlife

shopping street:
  de: Einkaufsstraße
  en: shopping street, high street
  es: calle comercial
  fr: rue commerçante
  it: via commerciale
  nl: winkelstraat
  pl: ulica handlowa
  see: shop, retail

# Economy

exports:
  de: Export, Ausfuhr, Ausfuhren
  en: exports
  es: exportación, exportaciones
  fr: exportations
  it: esportazioni, esportati, export
  nl: export, uitvoer
  pl: eksport
  see: foreign trade

imports:
  de: Einfuhr, Einfuhren, Importe
  en: imports
  es: importación, importaciones
  fr: importations
  it: importazioni, importati
  nl: invoer
  pl: import towarów
  see: foreign trade

short-time work:
  de: Kurzarbeit
  en: short-time work, furlough
  es: ERTE
  fr: chômage partiel
  it: cassa integrazione
  nl: tijdelijke werkloosheid
  pl: przestój ekonomiczny
  see: unemployment
