# Elections, public bodies, justice and crime: narrow subjects of open data portals.
# See ../../compile.c.

presidential election:
  de: Präsidentschaftswahl, Bundespräsidentenwahl
  en: presidential election
  es: elecciones presidenciales
  fi: presidentinvaalit
  fr: élection présidentielle
  it: elezioni presidenziali
  nl: presidentsverkiezing
  pl: wybory prezydenckie
  ro: alegeri prezidențiale
  see: election
  broader: election

mayoral election:
  de: Bürgermeisterwahl, Oberbürgermeisterwahl
  en: mayoral election
  es: elección de alcalde
  fr: élection du maire
  it: elezione del sindaco
  nl: burgemeestersverkiezing
  pl: wybory burmistrza
  broader: municipal election

runoff election:
  de: Stichwahl
  en: runoff election, second ballot
  es: segunda vuelta
  fr: second tour
  it: ballottaggio
  nl: tweede stemronde
  pl: druga tura, druga tura wyborów
  broader: election

ballot paper:
  da: stemmeseddel, stemmesedler
  de: Stimmzettel
  en: ballot paper
  es: papeleta electoral
  fr: bulletin de vote
  hu: szavazólap
  it: scheda elettorale
  nl: stembiljet
  pl: karta do głosowania
  see: vote, voter, electoral roll

invalid votes:
  de: ungültige Stimmen
  en: invalid votes, spoilt ballots
  es: votos nulos
  fr: votes nuls
  it: schede nulle, voti nulli
  nl: ongeldige stemmen
  pl: głosy nieważne
  broader: election results

abstention:
  de: Nichtwähler
  en: abstention
  es: abstención
  fr: abstention
  it: astensione
  nl: niet-stemmers
  pl: absencja wyborcza
  see: voter turnout
  see de: Stimmenthaltung
  see nl: stemonthouding

preference votes:
  de: Vorzugsstimmen
  en: preference votes
  es: voto preferente, votos por candidato
  fr: votes préférentiels
  it: preferenze, voti ai candidati, voti di preferenza
  nl: naamstemmen, voorkeurstemmen
  pl: głosy preferencyjne, głosy na kandydatów
  see: election candidate
  broader: election results

distribution of seats:
  de: Sitzverteilung
  en: distribution of seats
  es: reparto de escaños
  fr: répartition des sièges
  it: ripartizione dei seggi
  nl: zetelverdeling
  pl: podział mandatów
  broader: election results

poll worker:
  de: Wahlhelfer
  en: poll worker
  es: miembro de mesa electoral, miembros de mesa
  fr: assesseur
  it: scrutatore, scrutatori, presidenti di seggio
  nl: stembureaulid
  pl: członek komisji wyborczej, członkowie komisji wyborczych
  see: electoral commission

electoral commission:
  cs: volební komise
  de: Wahlausschuss, Wahlkommission
  en: electoral commission
  es: junta electoral
  fr: commission électorale
  it: commissione elettorale
  nl: kiesraad
  pl: komisja wyborcza
  sk: volebná komisia
  see: polling station, electoral district, polling district, early voting, poll worker

parliamentary group:
  de: Parlamentsfraktion, Ratsfraktion, ?Fraktion, Fraktionen, Ratsfraktionen
  en: parliamentary group
  es: grupo parlamentario, grupo municipal, grupos políticos, grupos municipales
  fi: eduskuntaryhmä
  fr: groupe parlementaire
  it: gruppo consiliare, gruppo parlamentare, gruppi consiliari
  nl: raadsfractie, kamerfractie, ?fractie
  pl: klub parlamentarny, klub radnych
  see: political party

parliamentary question:
  de: parlamentarische Anfrage, Anfragen Fraktionen, Ratsanfragen
  en: parliamentary question
  es: pregunta parlamentaria
  fr: question parlementaire
  it: interrogazione parlamentare, interpellanza, interrogazioni, interpellanze
  nl: kamervraag, parlementaire vraag, raadsvragen, schriftelijke vragen
  pl: interpelacja

term of office:
  de: Amtszeit, Wahlperiode
  en: term of office
  es: duración del mandato
  fr: mandature
  it: durata del mandato
  nl: ambtstermijn
  pl: kadencja

plenary session:
  de: Plenarsitzung, Plenum
  en: plenary session
  es: sesión plenaria
  fr: séance plénière
  it: seduta plenaria
  nl: plenaire vergadering
  pl: posiedzenie plenarne
  see: council meeting

district council:
  de: Bezirksvertretung, Ortsbeirat, Stadtbezirksräte
  en: district council
  es: junta de distrito
  fr: conseil de quartier
  it: consiglio di quartiere
  nl: wijkraad, districtsraad
  pl: rada dzielnicy, rada osiedla
  see: city council

youth council:
  de: Jugendparlament, Jugendgemeinderat
  en: youth council
  es: consejo de la juventud
  fr: conseil des jeunes
  it: consiglio dei giovani
  nl: jeugdraad
  pl: młodzieżowa rada
  broader: citizen participation

advisory board:
  de: Beirat
  en: advisory board
  es: consejo asesor, consejos sectoriales
  fr: conseil consultatif
  it: comitato consultivo, consulte
  nl: adviesraad, adviesraden
  pl: rada doradcza

attendance allowance:
  de: Sitzungsgeld
  en: attendance allowance
  es: dietas de asistencia, dietas concejales, dietas por asistencia
  fr: jetons de présence
  it: gettone di presenza, gettoni, gettoni di presenza
  nl: presentiegeld, zitpenningen
  pl: diety radnych
  see: remuneration of officials

honorary citizen:
  de: Ehrenbürger
  en: honorary citizen
  es: hijo predilecto
  fr: citoyen d'honneur
  it: cittadino onorario
  nl: ereburger
  pl: honorowy obywatel

municipal merger:
  de: Gemeindefusion, Eingemeindung
  en: municipal merger
  es: fusión de municipios
  fr: fusion de communes
  it: fusione di comuni
  nl: gemeentelijke herindeling
  pl: łączenie gmin

processing time:
  de: Bearbeitungszeit, Bearbeitungsdauer
  en: processing time
  es: tiempo de tramitación
  fr: délai de traitement
  it: tempi dei procedimenti
  nl: doorlooptijd
  pl: czas załatwienia sprawy
  see: administrative procedure

conscription:
  da: værnepligt
  de: Wehrpflicht, Wehrdienst
  el: στρατιωτική θητεία
  en: conscription, military service
  es: servicio militar
  et: ajateenistus
  fi: asevelvollisuus
  fr: service militaire
  it: servizio militare
  lv: valsts aizsardzības dienests
  nl: dienstplicht
  pl: służba wojskowa
  sv: värnplikt
  see: armed forces, national defence, soldier, navy

volunteer fire brigade:
  cs: SDH
  de: Freiwillige Feuerwehr
  en: volunteer fire brigade
  es: bomberos voluntarios
  fi: VPK
  fr: pompiers volontaires
  hr: DVD vatrogasci
  it: vigili del fuoco volontari
  nl: vrijwillige brandweer
  pl: ochotnicza straż pożarna, OSP
  pt: bombeiros voluntários
  sl: PGD
  see: fire brigade, fire station, fire engine, youth fire brigade
  broader: fire brigade

robbery:
  bg: обир
  cs: loupež
  da: røveri
  de: Raubüberfall, Raub, Raubdelikt
  el: ληστεία
  en: robbery
  es: atraco, robo con violencia
  et: röövimine, röövimised
  fi: ryöstö
  fr: braquage
  ga: robáil
  hr: razbojništvo
  hu: rablás
  it: rapina
  lt: plėšimas
  lv: laupīšana
  nl: beroving, overval
  pl: rozbój
  pt: assalto
  ro: tâlhărie
  sk: lúpež
  sl: rop
  sv: rån
  see: mugging, burglary, theft, stolen
  broader: crime

mugging:
  de: Straßenraub
  en: mugging
  es: atraco callejero
  it: rapina in strada
  nl: straatroof
  pl: rozbój uliczny
  see: robbery
  broader: robbery

pickpocketing:
  de: Taschendiebstahl
  en: pickpocketing, pickpocket
  es: carterista
  fr: vol à la tire
  it: borseggio
  nl: zakkenrollerij
  pl: kradzież kieszonkowa
  broader: theft

shoplifting:
  de: Ladendiebstahl
  en: shoplifting
  es: hurto en tiendas
  fr: vol à l'étalage
  it: taccheggio
  nl: winkeldiefstal
  pl: kradzież sklepowa
  broader: theft

bodily harm:
  bg: побой
  de: Körperverletzung
  en: bodily harm, assault
  es: delito de lesiones
  fi: pahoinpitely
  fr: coups et blessures, agression
  it: lesioni personali, aggressione
  nl: slagen en verwondingen, mishandeling
  pl: uszkodzenie ciała, pobicie
  sv: misshandel
  see: violent crime, homicide, sexual violence, rape, sexual assault
  broader: violent crime

sexual assault:
  de: sexuelle Gewalt, Sexualdelikt
  en: sexual assault, sexual violence
  es: agresión sexual, violencia sexual
  fr: agression sexuelle, violences sexuelles
  it: violenza sessuale
  nl: seksueel geweld, zedendelict, aanranding
  pl: przemoc seksualna
  see: rape, violent crime, sexual violence, homicide, bodily harm
  broader: sexual violence

rape:
  de: Vergewaltigung
  en: ?rape
  es: violación sexual
  fr: viol
  it: stupro
  nl: verkrachting
  pl: zgwałcenie, gwałt
  see: sexual assault, violent crime, homicide, sexual violence, bodily harm
  broader: sexual violence

sexual harassment:
  de: sexuelle Belästigung
  en: sexual harassment
  es: acoso sexual
  fr: harcèlement sexuel
  it: molestie sessuali
  nl: seksuele intimidatie
  pl: molestowanie seksualne
  broader: sexual violence

femicide:
  de: Femizid
  en: femicide
  es: feminicidio
  fr: féminicide
  it: femminicidio
  nl: femicide
  pl: kobietobójstwo
  broader: homicide

hate crime:
  de: Hasskriminalität
  en: hate crime
  es: delito de odio
  fr: crime de haine
  it: crimine d'odio
  nl: haatmisdrijf
  pl: przestępstwo z nienawiści
  see: hate speech, antisemitism
  broader: crime

kidnapping:
  de: Entführung
  en: kidnapping
  es: secuestro de personas
  fr: kidnapping
  it: sequestro di persona
  nl: ontvoering
  pl: uprowadzenie
  broader: crime

extortion:
  de: Erpressung
  en: extortion, blackmail
  es: extorsión
  fr: extorsion
  it: estorsione
  nl: afpersing
  pl: szantaż
  broader: crime

smuggling:
  de: Schmuggel
  en: smuggling
  es: contrabando
  fr: contrebande
  it: contrabbando
  nl: smokkel
  pl: przemyt
  broader: crime

crime suspect:
  de: Tatverdächtige
  en: crime suspect
  es: presuntos autores
  fr: mis en cause
  it: persone indagate
  nl: verdachten
  pl: podejrzani
  see: offender

convicted:
  da: dømt
  de: Verurteilte, Verurteilung
  en: convicted, criminal conviction
  es: condenados
  fr: condamnés, condamnation
  hu: elítélt
  it: condannati
  nl: veroordeelden, veroordeling
  pl: skazani

acquittal:
  de: Freispruch
  en: acquittal
  es: sentencia absolutoria
  fr: acquittement
  it: assoluzione
  nl: vrijspraak
  pl: uniewinnienie
  broader: court decision

reoffending:
  de: Rückfallquote
  en: reoffending, recidivism
  es: reincidencia
  fr: récidivisme
  it: recidivismo
  nl: recidive
  pl: recydywa

pre-trial detention:
  de: Untersuchungshaft
  en: pre-trial detention
  es: prisión preventiva
  fr: détention provisoire
  it: custodia cautelare
  nl: voorlopige hechtenis
  pl: tymczasowe aresztowanie, areszt tymczasowy

clear-up rate:
  de: Aufklärungsquote
  en: clear-up rate
  es: tasa de esclarecimiento
  fr: taux d'élucidation
  it: tasso di reati scoperti
  nl: ophelderingspercentage
  pl: wykrywalność
  see: crime rate

confiscation:
  de: Beschlagnahme, beschlagnahmte, beschlagnahmt, konfisziert, konfiszierte
  en: confiscation, confiscated
  es: decomiso, incautación, incautados, confiscados
  fr: confiscation
  it: confisca, confiscati
  nl: inbeslagname
  pl: konfiskata, skonfiskowane
  see: confiscated property

lay judge:
  de: Schöffe, Geschworene
  en: lay judge, juror
  es: tribunal del jurado, jurados, jurado popular
  fr: juré d'assises
  it: giudice popolare
  nl: lekenrechter
  pl: ławnik, ławnicy
  broader: judge

justice of the peace:
  de: Friedensrichter
  en: justice of the peace
  es: juez de paz, juzgado de paz
  fr: juge de paix
  it: giudice di pace
  nl: vrederechter, vredegerecht
  pl: sędzia pokoju
  broader: judge

labour court:
  de: Arbeitsgericht
  en: labour court, employment tribunal
  es: juzgado de lo social
  fr: prud'hommes
  it: tribunale del lavoro
  nl: arbeidsrechtbank
  pl: sąd pracy
  broader: court

court of appeal:
  de: Berufungsgericht, Oberlandesgericht
  el: εφετείο
  en: court of appeal
  es: tribunal de apelación
  fi: hovioikeus
  fr: cour d'appel
  it: corte d'appello
  nl: hof van beroep, gerechtshof
  pl: sąd apelacyjny
  ro: curte de apel
  sv: hovrätt
  see: court, judiciary, district court
  broader: court

administrative offence:
  de: Ordnungswidrigkeit
  en: administrative offence
  es: infracción administrativa
  fr: infraction administrative
  it: illecito amministrativo
  nl: bestuurlijke overtreding
  pl: wykroczenie
  ro: contravenție
  see: administrative fine, violation

feeling of safety:
  de: Sicherheitsgefühl
  en: feeling of safety
  es: percepción de seguridad
  fr: sentiment de sécurité
  it: percezione di sicurezza
  nl: veiligheidsgevoel
  pl: poczucie bezpieczeństwa
  see: public safety

eligible voters:
  de: Wahlberechtigte
  en: eligible voters, electorate
  es: personas con derecho a voto, electores
  fr: électeurs inscrits
  it: aventi diritto al voto, elettori, corpo elettorale
  nl: kiesgerechtigden
  pl: uprawnieni do głosowania, wyborcy
  see: electoral roll
  broader: voter

valid votes:
  de: gültige Stimmen
  en: valid votes
  es: votos válidos
  fr: suffrages exprimés
  it: voti validi
  nl: geldige stemmen
  pl: głosy ważne
  broader: election results

blank votes:
  de: leere Stimmzettel
  en: blank votes
  es: votos en blanco
  fr: votes blancs
  it: schede bianche
  nl: blanco stemmen
  pl: głosy puste
  broader: election results

roll-call vote:
  de: namentliche Abstimmung
  en: roll-call vote
  es: votación nominal
  fr: scrutin public
  it: voto nominale
  nl: hoofdelijke stemming
  pl: głosowanie imienne
  see: voting record

citizens' initiative:
  da: borgerforslag
  de: Bürgerbegehren, Volksbegehren
  en: citizens' initiative
  es: iniciativa popular, iniciativa ciudadana
  et: rahvaalgatus
  fi: kansalaisaloite
  fr: initiative citoyenne
  hu: népi kezdeményezés
  it: iniziativa popolare
  nl: burgerinitiatief
  pl: inicjatywa obywatelska
  sv: medborgarförslag
  see: citizen participation, public consultation, petition, participatory budget, residents' meeting
  broader: citizen participation

election manifesto:
  de: Wahlprogramm
  en: election manifesto
  es: programa electoral
  fr: programme électoral
  it: programma elettorale
  nl: verkiezingsprogramma
  pl: program wyborczy

election poster:
  de: Wahlplakat
  en: election poster
  es: cartel electoral
  fr: affichage électoral
  it: manifesto elettorale, tabelloni elettorali
  nl: verkiezingsaffiche, verkiezingsborden, aanplakborden
  pl: plakat wyborczy
  see it: propaganda elettorale
  broader: election campaign

head of state:
  de: Staatsoberhaupt
  en: head of state
  es: jefe de Estado
  fr: chef de l'État
  it: capo dello Stato
  nl: staatshoofd
  pl: głowa państwa

monarchy:
  de: Monarchie
  en: monarchy
  es: monarquía
  fr: monarchie
  it: monarchia
  nl: monarchie
  pl: monarchia
  see: royal family

royal family:
  de: Königshaus
  en: royal family
  es: casa real
  fr: famille royale
  it: famiglia reale
  nl: koningshuis
  pl: rodzina królewska
  see: monarchy

regional parliament:
  de: Landtag
  en: regional parliament
  es: parlamento autonómico
  fr: conseil régional
  it: consiglio regionale
  nl: provinciale staten
  pl: sejmik
  broader: parliament

council committee:
  de: Ratsausschuss
  en: council committee
  es: comisión municipal
  fr: commission municipale
  it: commissione consiliare
  nl: raadscommissie
  pl: komisja rady
  see: city council, committee

rules of procedure:
  de: Geschäftsordnung
  en: rules of procedure
  es: reglamento orgánico
  fr: règlement intérieur
  it: regolamento interno
  nl: reglement van orde
  pl: regulamin obrad

public hearing:
  de: öffentliche Anhörung
  en: public hearing
  es: audiencia pública
  fr: audition publique
  hu: közmeghallgatás
  it: audizione pubblica
  nl: hoorzitting
  pl: wysłuchanie publiczne
  broader: public consultation

municipal association:
  de: Gemeindeverband, Zweckverband
  en: municipal association
  es: mancomunidad
  fr: intercommunalité, EPCI
  it: unione di comuni
  nl: intercommunale, gemeenschappelijke regeling
  pl: związek gmin
  see: metropolitan area

decentralisation:
  de: Dezentralisierung
  en: decentralisation, decentralization
  es: descentralización
  fr: décentralisation
  it: decentramento
  nl: decentralisatie
  pl: decentralizacja

bureaucracy:
  de: Bürokratie
  en: bureaucracy, red tape
  es: burocracia
  fr: bureaucratie
  it: burocrazia
  nl: bureaucratie, regeldruk
  pl: biurokracja
  see: administrative simplification

disciplinary proceedings:
  de: Disziplinarverfahren
  en: disciplinary proceedings
  es: expediente disciplinario
  fr: procédure disciplinaire
  it: procedimento disciplinare
  nl: tuchtprocedure
  pl: postępowanie dyscyplinarne

public order:
  bg: обществен ред
  cs: veřejný pořádek
  da: offentlig orden
  de: öffentliche Ordnung
  el: δημόσια τάξη
  en: public order
  es: orden público
  et: avalik kord
  fi: yleinen järjestys
  fr: ordre public
  hr: javni red
  hu: közrend
  it: ordine pubblico
  lt: viešoji tvarka
  lv: sabiedriskā kārtība
  mt: ordni pubbliku
  nl: openbare orde
  pl: porządek publiczny
  pt: ordem pública
  ro: ordine publică
  sk: verejný poriadok
  sl: javni red
  sv: allmän ordning
  see: public safety, antisocial behaviour, riot

police operation:
  de: Polizeieinsatz
  en: police operation, police intervention
  es: intervención policial, actuaciones policiales
  fr: intervention de police
  it: interventi di polizia
  nl: politie-interventie
  pl: interwencje policji

drug offence:
  de: Drogendelikt, Rauschgiftkriminalität
  en: drug offence
  es: delitos de drogas
  fr: infraction stupéfiants
  it: reati di droga
  nl: drugsdelict
  pl: przestępstwa narkotykowe
  broader: crime

restraining order:
  de: Kontaktverbot
  en: restraining order
  es: orden de alejamiento
  fr: ordonnance de protection
  it: divieto di avvicinamento
  nl: contactverbod
  pl: zakaz zbliżania
  ro: ordin de protecție
  see: exclusion order

exclusion order:
  de: Platzverweise
  en: exclusion order
  es: orden de expulsión del lugar
  fr: interdiction de paraître
  it: daspo
  nl: gebiedsverbod
  pl: nakaz opuszczenia miejsca
  see: restraining order

community service order:
  de: gemeinnützige Arbeit
  en: community service order
  es: trabajos en beneficio comunitario
  fr: travail d'intérêt général
  it: lavori di pubblica utilità
  nl: taakstraf
  pl: prace społecznie użyteczne
  broader: punishment

death penalty:
  de: Todesstrafe
  en: death penalty
  es: pena de muerte
  fr: peine de mort
  it: pena di morte
  nl: doodstraf
  pl: kara śmierci
  broader: punishment

amnesty:
  de: Amnestie
  en: amnesty
  es: amnistía
  fr: amnistie
  it: amnistia
  nl: amnestie
  pl: amnestia
  see: pardon

pardon:
  de: Begnadigung
  en: pardon
  es: indulto
  fr: grâce présidentielle
  it: indulto
  nl: gratieverlening
  pl: ułaskawienie
  see: amnesty

torture:
  de: Folter
  en: torture
  es: tortura
  fr: torture
  it: tortura
  nl: foltering
  pl: tortury

pending cases:
  de: anhängige Verfahren, anhängige Gerichtsverfahren
  en: pending cases
  es: asuntos pendientes
  fr: affaires pendantes
  it: procedimenti pendenti, pendenze, pendenti
  nl: aanhangige zaken
  pl: sprawy w toku, sprawy sądowe w toku
  broader: legal proceedings

court fees:
  de: Gerichtskosten
  en: court fees
  es: tasas judiciales
  fr: frais de justice
  it: spese di giustizia
  nl: griffierecht
  pl: koszty sądowe

professional secrecy:
  de: Berufsgeheimnis
  en: professional secrecy
  es: secreto profesional
  fr: secret professionnel
  it: segreto professionale
  nl: beroepsgeheim
  pl: tajemnica zawodowa
  see: confidentiality
  broader: confidentiality

articles of association:
  de: Gesellschaftsvertrag
  en: articles of association
  es: estatutos sociales
  fr: statuts de société
  it: statuto societario
  nl: vennootschapsstatuten
  pl: umowa spółki
  see: company law, legal form
