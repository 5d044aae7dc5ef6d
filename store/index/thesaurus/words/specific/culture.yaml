# Culture and religion: narrow subjects of open data portals.
# See ../../compile.c.

cathedral:
  de: Kathedrale, ?Dom
  en: cathedral
  es: catedral
  fr: cathédrale
  it: cattedrale, duomo
  nl: kathedraal
  pl: kościół katedralny, ?katedra
  see: place of worship
  broader: church

basilica:
  de: Basilika
  en: basilica
  es: basílica
  fr: église basilique
  it: chiesa basilicale
  nl: basiliek
  pl: bazylika
  broader: church

diocese:
  de: Bistum, Diözese
  en: diocese
  es: diócesis
  fr: diocèse
  it: diocesi
  nl: bisdom
  pl: diecezja
  see: parish, bishop, deanery

priest:
  de: Priester, Pfarrer
  en: priest
  es: sacerdote
  fr: prêtre
  it: sacerdote
  nl: priester
  pl: ksiądz, księża
  ro: preot
  see: clergy, religion
  broader: clergy

clergy:
  de: Klerus
  en: clergy
  es: clero
  fr: clergé
  it: clero
  nl: geestelijkheid
  pl: duchowieństwo
  see: priest

Catholic:
  de: katholisch, Katholiken
  en: Catholic
  es: católico
  fr: catholique
  it: cattolico
  nl: katholiek
  pl: katolicki, katolicy
  broader: Christianity

Muslim:
  de: Muslime
  en: Muslim
  es: musulmán
  fr: musulman
  it: musulmano
  nl: moslim
  pl: muzułmanie
  see: Islam

Islam:
  de: Islam
  en: Islam
  es: islam
  fr: islam
  it: islam
  nl: islam
  pl: islam
  see: Muslim
  broader: religion

Jewish:
  de: jüdisch, Juden
  en: Jewish, Jews
  es: judíos
  fr: juif
  it: ebraico, ebrei
  nl: joods, joden
  pl: żydowski, Żydzi
  see: Judaism

Judaism:
  de: Judentum
  en: Judaism
  es: judaísmo
  fr: judaïsme
  it: ebraismo
  nl: jodendom
  pl: judaizm
  see: Jewish
  broader: religion

Buddhism:
  de: Buddhismus
  en: Buddhism, Buddhist
  es: budismo
  fr: bouddhisme
  it: buddismo
  nl: boeddhisme
  pl: buddyzm
  broader: religion

religious affiliation:
  de: Religionszugehörigkeit, Konfession
  en: religious affiliation
  es: confesión religiosa
  fr: appartenance religieuse
  it: appartenenza religiosa
  nl: geloofsovertuiging
  pl: wyznanie religijne
  see: religion, atheism

baptism:
  de: Taufe
  en: baptism
  es: bautismo, bautizo
  fr: baptême
  it: battesimo
  nl: doopsel
  pl: chrzest, chrzty

church service:
  bg: литургия
  cs: mše, bohoslužba
  da: gudstjeneste
  de: Gottesdienst
  en: church service
  es: servicio religioso
  et: jumalateenistus
  fi: jumalanpalvelus
  fr: office religieux, ?messe
  ga: aifreann
  hu: mise, istentisztelet
  it: funzione religiosa
  lt: pamaldos
  lv: dievkalpojums
  mt: quddies
  nl: kerkdienst, erediensten, eredienst
  pl: nabożeństwo
  pt: missa
  sk: omša, bohoslužba
  sl: maša
  sv: gudstjänst
  see: religious community, religion, church, monastery, parish, mosque, place of worship

Christmas:
  da: jul
  de: Weihnachten
  el: Χριστούγεννα
  en: Christmas
  es: Navidad
  et: jõulud
  fi: joulu
  fr: Noël
  ga: Nollaig
  hu: karácsony
  it: feste natalizie, ?Natale
  lt: Kalėdos
  lv: Ziemassvētki
  mt: Milied
  nl: Kerstmis, kerst
  pl: Boże Narodzenie
  sv: jul
  see: public holiday, Easter
  broader: public holiday

Easter:
  da: påske
  de: Osterfest, Ostern
  el: Πάσχα
  en: Easter
  es: Semana Santa, Pascua
  fi: pääsiäinen
  fr: Pâques
  ga: Cáisc
  hu: húsvét
  it: Pasqua
  lv: Lieldienas
  nl: paasfeest, ?Pasen
  pl: Wielkanoc
  sv: påsk
  see: public holiday, Christmas
  broader: public holiday

New Year's Eve:
  de: Silvester
  en: New Year's Eve
  es: Nochevieja
  fr: Saint-Sylvestre
  it: Capodanno
  nl: oudejaarsavond
  pl: noc sylwestrowa

Holocaust:
  de: Holocaust
  en: Holocaust
  es: Holocausto
  fr: Shoah, Holocauste
  it: Olocausto, Shoah
  nl: Holocaust
  pl: Holokaust
  broader: history

First World War:
  de: Erster Weltkrieg
  en: First World War
  es: Primera Guerra Mundial
  fr: Première Guerre mondiale
  it: prima guerra mondiale
  nl: Eerste Wereldoorlog
  pl: pierwsza wojna światowa
  broader: war

Second World War:
  de: Zweiter Weltkrieg
  en: Second World War
  es: Segunda Guerra Mundial
  fr: Seconde Guerre mondiale
  it: seconda guerra mondiale
  nl: Tweede Wereldoorlog
  pl: druga wojna światowa
  broader: war

Middle Ages:
  de: Mittelalter, mittelalterlich
  en: Middle Ages, medieval
  es: medieval
  fr: médiéval
  it: medievale
  nl: middeleeuwen, middeleeuws
  pl: średniowiecze, średniowieczny
  broader: history

prehistory:
  de: Urgeschichte, prähistorisch
  en: prehistory, prehistoric
  es: prehistoria
  fr: préhistoire
  it: preistoria
  nl: prehistorie
  pl: prehistoria
  broader: history

baroque:
  de: Barock
  en: baroque
  es: barroco
  fr: baroque
  it: barocco
  nl: barok
  pl: barokowy

Art Nouveau:
  de: Jugendstil
  en: Art Nouveau
  es: art nouveau
  fr: Art nouveau
  it: stile liberty
  nl: jugendstil, art nouveau
  pl: secesyjny

war grave:
  de: Kriegsgräber, Soldatenfriedhof
  en: war grave, war cemetery
  es: cementerio militar
  fr: cimetière militaire
  it: cimitero di guerra
  nl: oorlogsgraven
  pl: groby wojenne, cmentarz wojenny
  broader: cemetery

industrial heritage:
  de: Industriekultur, Industriedenkmal
  en: industrial heritage
  es: patrimonio industrial
  fr: patrimoine industriel
  it: archeologia industriale
  nl: industrieel erfgoed
  pl: zabytki techniki
  broader: cultural heritage

manuscript:
  de: Manuskript
  en: manuscript
  es: manuscrito
  fr: manuscrit
  it: manoscritto
  nl: manuscript
  pl: rękopis
  see: archive, parchment

postcard:
  de: Postkarte, Ansichtskarte
  en: postcard
  es: tarjeta postal
  fr: carte postale
  it: cartolina
  nl: ansichtkaart, prentbriefkaart
  pl: pocztówka

postage stamp:
  da: frimærke
  de: Briefmarke
  en: postage stamp, ?stamps
  es: sello postal, sello de correos
  fi: postimerkki
  fr: timbre-poste, timbre
  hu: bélyeg
  it: francobollo
  nl: postzegel
  pl: znaczek pocztowy
  pt: selos
  ro: timbre
  sv: frimärke
  see: postal service, post office, postman, letter box

numismatics:
  de: Numismatik
  en: numismatics
  es: numismática
  fr: numismatique
  it: numismatica
  nl: numismatiek
  pl: numizmatyka

comic book:
  de: Comic
  en: comic book, comics
  es: cómic, tebeo
  fr: bande dessinée
  it: fumetto
  nl: stripverhaal
  pl: komiks
  broader: book

children's book:
  de: Kinderbuch
  en: children's book, children's literature
  es: literatura infantil
  fr: littérature jeunesse
  it: libri per bambini
  nl: kinderboek
  pl: książki dla dzieci
  broader: book

mobile library:
  de: Bücherbus, Fahrbibliothek
  en: mobile library, bookmobile
  es: bibliobús
  fr: bibliobus
  it: bibliobus
  nl: bibliobus
  pl: bibliobus
  broader: library

book fair:
  de: Buchmesse
  en: book fair
  es: feria del libro
  fr: salon du livre
  it: fiera del libro
  nl: boekenbeurs
  pl: targi książki
  broader: trade fair

biography:
  de: Biografie, Biographie
  en: biography
  es: biografía
  fr: biographie
  it: biografia
  nl: biografie
  pl: biografia
  see: famous people
  broader: book

choir:
  da: kor
  de: Chor, Chöre
  en: choir
  es: agrupación coral
  et: koor
  fi: kuoro
  fr: chorale
  hu: kórus
  it: coro musicale, coro
  lt: choras
  lv: koris
  nl: zangkoor, koor
  pl: zespół chóralny, ?chór
  see: music, song, musician, music school, orchestra, musical instrument

orchestra:
  da: orkester
  de: Orchester
  en: orchestra
  es: orquesta
  fi: orkesteri
  fr: orchestre
  it: orchestra
  nl: orkest
  pl: orkiestra
  sv: orkester
  see: music, song, musician, music school, choir, musical instrument

brass band:
  de: Blaskapelle, Blasmusik
  en: brass band
  es: banda de música
  fr: fanfare
  it: banda musicale
  mt: banda, baned
  nl: fanfare
  pl: orkiestra dęta
  see: music
  broader: music

music composer:
  de: Komponist
  en: music composer
  es: compositor
  fr: compositeur
  it: compositore
  nl: componist
  pl: kompozytor

sheet music:
  de: Musiknoten, Partitur
  en: sheet music
  es: partitura
  fr: partition musicale
  it: spartito musicale
  nl: bladmuziek
  pl: partytura

jazz:
  de: Jazz
  en: jazz
  es: jazz
  fr: jazz
  it: jazz
  nl: jazz
  pl: jazz
  broader: music

puppet theatre:
  de: Puppentheater
  en: puppet theatre
  es: títeres
  fr: marionnettes
  it: teatro dei burattini
  nl: poppentheater
  pl: teatr lalek
  broader: theatre

busker:
  de: Straßenkünstler
  en: busker, street performer
  es: artista callejero
  fr: artiste de rue
  it: artista di strada
  nl: straatartiest
  pl: artysta uliczny
  see: street musician, street theatre

street musician:
  de: Straßenmusiker
  en: street musician
  es: músico callejero
  fr: musicien de rue
  it: musicista di strada
  nl: straatmuzikant
  pl: muzyk uliczny
  see: busker
  broader: busker

film festival:
  de: Filmfestival
  en: film festival
  es: festival de cine
  fr: festival de cinéma
  it: festival del cinema
  nl: filmfestival
  pl: festiwal filmowy
  broader: festival

documentary film:
  de: Dokumentarfilm
  en: documentary film
  es: cine documental
  fr: film documentaire
  it: film documentario
  nl: documentairefilm
  pl: film dokumentalny
  broader: film

open-air cinema:
  de: Freiluftkino
  en: open-air cinema
  es: cine de verano
  fr: cinéma en plein air
  it: cinema all'aperto
  nl: openluchtbioscoop
  pl: kino plenerowe
  broader: cinema

open-air museum:
  de: Freilichtmuseum
  en: open-air museum
  es: museo al aire libre
  fr: musée de plein air
  it: museo all'aperto
  nl: openluchtmuseum
  pl: skansen
  broader: museum

planetarium:
  bg: планетариум
  cs: planetárium
  de: Planetarium
  en: planetarium
  es: planetario astronómico, planetario
  fr: planétarium
  it: planetario astronomico
  nl: planetarium
  pl: planetarium
  pt: planetário
  sk: planetárium
  see: astronomy, telescope, astronomical observatory, planet, star

spectators:
  de: Zuschauer
  en: spectators
  es: espectadores
  fr: spectateurs
  it: spettatori
  nl: toeschouwers
  pl: widzowie
  see: visitor numbers
  see de: Theaterbesucher

bullfighting:
  de: Stierkampf
  en: bullfighting
  es: tauromaquia, festejos taurinos
  fr: tauromachie
  it: tauromachia
  nl: stierenvechten
  pl: korrida

Protestant church:
  de: evangelisch, evangelische Kirche
  en: Protestant church
  es: iglesia evangélica
  fr: église protestante
  it: chiesa evangelica
  nl: protestantse kerk
  pl: ewangelicki
  broader: church

Orthodox church:
  de: orthodoxe Kirche
  en: Orthodox church
  es: iglesia ortodoxa
  fr: église orthodoxe
  it: chiesa ortodossa
  nl: orthodoxe kerk
  pl: cerkiew, prawosławny, cerkwie
  broader: church

leaving the church:
  de: Kirchenaustritt
  en: leaving the church
  es: apostasía
  fr: apostasie
  it: apostasia
  nl: kerkverlating
  pl: apostazja

pipe organ:
  de: Kirchenorgel
  en: pipe organ
  es: órgano de tubos
  fr: orgue à tuyaux
  it: organo a canne
  nl: kerkorgel
  pl: organy piszczałkowe
  broader: musical instrument

stained glass:
  de: Glasmalerei
  en: stained glass
  es: vidriera
  fr: vitrail, vitraux
  it: vetrata artistica
  nl: glas in lood
  pl: witraż
  broader: art

amphitheatre:
  de: Amphitheater
  en: amphitheatre
  es: anfiteatro
  fr: amphithéâtre romain
  it: anfiteatro
  nl: amfitheater
  pl: amfiteatr

megalith:
  de: Megalith
  en: megalith
  es: megalito
  fr: mégalithe
  it: megalite
  nl: megaliet
  pl: megalit
  see: dolmen
  broader: monument

dolmen:
  de: Hünengrab, Dolmen
  en: dolmen
  es: dolmen
  fr: dolmen
  it: dolmen
  nl: hunebed
  pl: dolmen
  see: megalith
  broader: megalith

concentration camp:
  de: Konzentrationslager
  en: concentration camp
  es: campo de concentración
  fr: camp de concentration
  it: campo di concentramento
  nl: concentratiekamp
  pl: obóz koncentracyjny

civil war:
  de: Bürgerkrieg
  en: civil war
  es: guerra civil
  fr: guerre civile
  it: guerra civile
  nl: burgeroorlog
  pl: wojna domowa
  broader: war

contemporary art:
  de: zeitgenössische Kunst
  en: contemporary art
  es: arte contemporáneo
  fr: art contemporain
  it: arte contemporanea
  nl: hedendaagse kunst
  pl: sztuka współczesna
  broader: art

classical music:
  de: klassische Musik
  en: classical music
  es: música clásica
  fr: musique classique
  it: musica classica
  nl: klassieke muziek
  pl: muzyka klasyczna
  broader: music

artist's studio:
  de: Künstleratelier
  en: artist's studio
  es: taller de artista
  fr: atelier d'artiste
  it: studio d'artista
  nl: kunstenaarsatelier
  pl: pracownia artystyczna

library card:
  de: Bibliotheksausweis
  en: library card
  es: carné de biblioteca
  fi: kirjastokortti
  fr: carte de bibliothèque
  it: tessera della biblioteca
  nl: bibliotheekpas
  pl: karta biblioteczna

reading room:
  de: Lesesaal, Lesesäle, Leseplätze
  en: reading room
  es: sala de lectura, puestos de lectura
  fr: salle de lecture
  it: sala di lettura, posti lettura
  nl: leeszaal
  pl: czytelnia
  see: study room

book club:
  de: Lesekreis
  en: book club
  es: club de lectura
  fr: club de lecture
  it: gruppo di lettura
  nl: leesclub
  pl: klub książki

fairy tale:
  de: Märchen
  en: fairy tale
  es: cuento de hadas
  fr: conte de fées
  it: fiaba
  nl: sprookje
  pl: baśń, baśnie
  broader: literature

short film:
  de: Kurzfilm
  en: short film
  es: cortometraje
  fr: court métrage
  it: cortometraggio
  nl: kortfilm
  pl: film krótkometrażowy
  broader: film

patron saint festival:
  de: Patronatsfest, Kirchweih
  en: patron saint festival
  es: fiestas patronales
  fr: fête patronale
  it: festa patronale
  nl: patroonsfeest
  pl: odpust parafialny
  broader: festival
