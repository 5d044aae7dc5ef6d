# Buildings, housing and planning: narrow subjects of open data portals. See ../../compile.c.

balcony:
  de: Balkon
  en: balcony
  es: balcón
  fr: balcon
  it: balcone
  nl: balkon
  pl: balkon
  see: roof terrace

basement:
  de: Keller, Untergeschoss
  en: basement, cellar
  es: sótano
  fr: étage en sous-sol
  it: seminterrato, scantinato
  nl: kelder
  pl: piwnica

attic:
  de: Dachboden, Dachgeschoss
  en: attic
  es: buhardilla, desván
  fr: grenier
  it: sottotetto, mansarda
  nl: zolder
  pl: poddasze, strych

courtyard:
  de: Innenhof, Hinterhof
  en: courtyard
  es: patio interior
  fr: cour intérieure
  it: cortile
  nl: binnenplaats
  pl: podwórko, dziedziniec

storeys:
  de: Stockwerk, Geschosszahl, Etage, Geschoss, Geschossanzahl
  en: storeys, number of floors
  es: número de plantas
  fr: nombre d'étages
  it: numero di piani
  nl: bouwlagen, verdieping
  pl: kondygnacja, piętro

building height:
  de: Gebäudehöhe
  en: building height
  es: altura de edificios
  fr: hauteur des bâtiments
  it: altezza degli edifici
  nl: gebouwhoogte, bouwhoogte
  pl: wysokość budynków
  see: building, 3D city model, high-rise building

year of construction:
  de: Baujahr, Baualter, Baualtersklasse, Gebäudealter
  en: year of construction, year built, building age
  es: año de construcción
  fr: année de construction
  it: anno di costruzione, epoca di costruzione
  nl: bouwjaar, bouwperiode
  pl: rok budowy, wiek budynków
  see: building, old building

living space:
  de: Wohnfläche, Wohnungsgröße, Wohnungsgrößen
  en: living space
  es: superficie útil
  fr: surface habitable
  it: superficie abitabile
  nl: woonoppervlakte, woonoppervlak
  pl: powierzchnia użytkowa
  see: housing, floor space

bedroom:
  de: Schlafzimmer
  en: bedroom
  es: dormitorio
  fr: chambre à coucher
  it: camera da letto
  nl: slaapkamer
  pl: sypialnia

terraced house:
  da: rækkehus
  de: Reihenhaus, Reihenhäuser
  en: terraced house, row house
  es: vivienda adosada, chalet adosado, adosado
  et: ridaelamu
  fi: rivitalo
  fr: maison mitoyenne
  hu: sorház
  it: casa a schiera, villetta a schiera
  mt: terraced house
  nl: rijtjeshuis, rijwoning, tussenwoning
  pl: dom szeregowy
  see: house
  broader: house

apartment building:
  de: Mehrfamilienhaus, Wohnblock, Mehrfamilienhäuser
  el: πολυκατοικία
  en: apartment building, block of flats
  es: bloque de viviendas, bloque de pisos
  fr: immeuble collectif
  it: edificio plurifamiliare
  lt: daugiabutis namas
  lv: daudzdzīvokļu māja
  nl: flatgebouw, meergezinswoning, appartementsgebouw
  pl: budynek wielorodzinny
  ro: bloc de apartamente
  see: homeowners association, building, property management, housing cooperative
  broader: building

housing estate:
  bg: жилищен комплекс
  cs: sídliště
  de: Wohnsiedlung, Großsiedlung
  en: housing estate
  es: polígono residencial
  fr: ensemble résidentiel
  hu: lakótelep
  it: complesso residenziale
  nl: woonwijk
  pl: osiedle mieszkaniowe
  sk: sídlisko
  see: city district, residential area

housing cooperative:
  cs: družstvo bytové, bytové družstvo, bytových družstev
  da: andelsboligforening
  de: Wohnungsgenossenschaft
  en: housing cooperative
  es: cooperativa de viviendas
  fr: coopérative d'habitation
  it: cooperativa edilizia
  nl: wooncoöperatie
  pl: spółdzielnia mieszkaniowa
  sk: bytové družstvo
  see: homeowners association, property management, apartment building

housing completions:
  de: Baufertigstellungen
  en: housing completions
  es: viviendas terminadas
  fr: logements achevés
  it: abitazioni ultimate
  nl: opgeleverde woningen
  pl: mieszkania oddane do użytkowania, mieszkania oddane
  see: new build, housing starts
  broader: house building

home ownership:
  de: Wohneigentum, Eigentümerquote
  en: home ownership, owner-occupied
  es: vivienda en propiedad
  fr: propriétaires occupants
  it: abitazione di proprietà
  nl: eigenwoningbezit, koopwoning
  pl: własność mieszkań
  see: detached house, housing tenure

overcrowding:
  de: Überbelegung
  en: overcrowding
  es: hacinamiento
  fr: surpeuplement
  it: sovraffollamento
  nl: overbewoning
  pl: przeludnienie
  see: housing conditions

slum:
  de: Elendsviertel
  en: slum, shanty town
  es: chabolismo
  fr: bidonville
  it: baraccopoli
  nl: sloppenwijk
  pl: slumsy

gentrification:
  de: Gentrifizierung
  en: gentrification
  es: gentrificación
  fr: gentrification
  it: gentrificazione
  nl: gentrificatie
  pl: gentryfikacja

urban sprawl:
  de: Zersiedelung
  en: urban sprawl
  es: dispersión urbana
  fr: étalement urbain
  it: dispersione urbana
  nl: stedelijke wildgroei
  pl: rozlewanie się miast
  see: land take

densification:
  de: Nachverdichtung
  en: densification, infill development
  es: densificación
  fi: täydennysrakentaminen, täydennysrakentamisen
  fr: densification
  it: densificazione
  nl: inbreiding
  pl: dogęszczanie zabudowy
  sv: förtätning
  see: urban regeneration, eco-district, building density
  broader: urban development

scaffolding:
  de: Baugerüst, Gerüste
  en: scaffolding
  es: andamio, andamios
  fr: échafaudage
  it: ponteggio, impalcatura
  nl: bouwsteiger
  pl: rusztowanie
  pt: andaimes
  ro: schelă
  see: construction machinery, excavator, crane, forklift

tower crane:
  de: Baukran
  en: tower crane
  es: grúa torre
  fr: grue à tour
  it: gru a torre
  nl: bouwkraan, torenkraan
  pl: żuraw wieżowy
  broader: crane

ground lease:
  de: Erbbaurecht, Erbpacht
  en: ground lease, leasehold
  es: derecho de superficie
  fr: bail emphytéotique
  it: diritto di superficie
  nl: erfpacht
  pl: użytkowanie wieczyste

building line:
  de: Baulinie, Baugrenze
  en: building line
  es: alineación oficial
  fr: marge de recul
  it: allineamento edilizio
  nl: rooilijn
  pl: linia zabudowy

green belt:
  de: Grüngürtel
  en: green belt
  es: cinturón verde, anillo verde
  fr: ceinture verte
  it: cintura verde
  nl: groene gordel
  pl: zielony pierścień
  broader: green space

office building:
  de: Bürogebäude
  en: office building
  es: edificio de oficinas
  fr: immeuble de bureaux
  it: edificio per uffici
  nl: kantoorgebouw
  pl: biurowiec
  see: office space
  broader: building

office space:
  de: Bürofläche
  en: office space
  es: superficie de oficinas
  fr: surface de bureaux
  it: spazi per uffici
  nl: kantoorruimte
  pl: powierzchnia biurowa
  see: office building, coworking

barracks:
  de: Kaserne
  en: barracks
  es: cuartel militar
  fr: caserne militaire
  it: caserma militare
  nl: legerkazerne
  pl: koszary
  broader: military area

military area:
  de: Militärgelände
  en: military area
  es: zona militar
  fr: terrain militaire
  it: zona militare
  nl: militair terrein
  pl: teren wojskowy
  see: military training area

military training area:
  de: Truppenübungsplatz
  en: military training area
  es: campo de maniobras
  fr: camp d'entraînement militaire
  it: poligono militare
  nl: militair oefenterrein
  pl: poligon wojskowy
  see: military area
  broader: military area

bell tower:
  de: Glockenturm, Kirchturm
  en: bell tower, belfry
  es: campanario
  fr: clocher
  it: campanile
  nl: klokkentoren, kerktoren
  pl: dzwonnica
  see fr: beffroi

ruins:
  de: Ruine
  en: ruins
  es: ruinas
  fr: ruines
  it: rudere, ruderi
  nl: ruïne
  pl: ruiny

bricks:
  bg: тухли
  cs: cihly
  de: Ziegel, Backstein
  el: τούβλα
  en: bricks
  es: ladrillo, ladrillos
  et: tellis
  fi: tiili
  fr: brique, briques
  ga: brící
  hr: cigla
  hu: tégla
  it: mattoni, laterizi
  lt: plytos
  lv: ķieģeļi
  mt: bricks
  nl: baksteen, bakstenen
  pl: cegła, cegieł
  pt: tijolos
  ro: cărămizi, cărămidă
  sk: tehla
  sl: opeka
  see: building material, concrete, cement
  broader: building material

housing stock:
  de: Wohnungsbestand
  en: housing stock, dwelling stock
  es: parque de viviendas
  fr: parc de logements
  it: patrimonio abitativo
  nl: woningvoorraad
  pl: zasoby mieszkaniowe
  see: housing, residential building, housing census
  broader: housing

housing shortage:
  da: boligmangel
  de: Wohnungsnot, Wohnungsmangel
  en: housing shortage
  es: escasez de vivienda
  fi: asuntopula
  fr: pénurie de logements
  hu: lakáshiány
  it: emergenza abitativa
  nl: woningtekort, woningnood
  pl: deficyt mieszkaniowy
  sv: bostadsbrist
  see: housing, housing policy, housing market, house building, place of residence, housing demand

number of rooms:
  de: Zimmerzahl, Zahl der Räume
  en: number of rooms
  es: número de habitaciones
  fr: nombre de pièces
  it: numero di stanze
  nl: aantal kamers
  pl: liczba izb

shared flat:
  de: Wohngemeinschaft
  en: shared flat, flatshare
  es: piso compartido
  fr: colocation
  it: appartamento condiviso
  nl: woningdelen
  pl: mieszkanie współdzielone
  broader: housing

cohousing:
  de: gemeinschaftliches Wohnen
  en: cohousing
  es: covivienda
  fr: habitat participatif
  it: cohousing
  nl: cohousing, woongroep
  pl: cohousing
  broader: housing

squatting:
  de: Hausbesetzung
  en: squatting, squatter
  es: okupa, okupación
  fr: squat
  it: occupazione abusiva
  nl: kraakpand, ?kraken
  pl: squat

mobile home:
  de: Mobilheim
  en: mobile home
  es: casa móvil
  fr: mobil-home
  it: casa mobile
  nl: stacaravan
  pl: domek holenderski

half-timbered house:
  de: Fachwerkhaus
  en: half-timbered house
  es: casa de entramado
  fr: maison à colombages
  it: casa a graticcio
  nl: vakwerkhuis
  pl: dom szachulcowy, mur pruski
  broader: house

green wall:
  bg: зелена фасада
  de: Fassadenbegrünung
  en: green wall, green facade, living wall
  es: jardín vertical
  fr: mur végétalisé
  it: parete verde
  nl: gevelgroen, groene gevel
  pl: zielona ściana
  pt: jardim vertical
  see: green roof, green infrastructure
  broader: green infrastructure

double glazing:
  de: Doppelverglasung, Isolierglas
  en: double glazing
  es: doble acristalamiento
  fr: double vitrage
  it: doppi vetri
  nl: dubbel glas
  pl: szyby zespolone
  see: insulation

change of use:
  de: Nutzungsänderung
  en: change of use
  es: cambio de uso
  fr: changement de destination
  it: cambio di destinazione d'uso
  nl: functiewijziging, bestemmingswijziging
  pl: zmiana sposobu użytkowania
  see: zoning plan

floor area ratio:
  de: Geschossflächenzahl
  el: συντελεστής δόμησης
  en: floor area ratio
  es: coeficiente de edificabilidad
  fr: coefficient d'occupation des sols
  it: indice di edificabilità
  nl: vloerterreinindex
  pl: intensywność zabudowy

occupancy permit:
  de: Nutzungsbewilligung
  en: occupancy permit
  es: licencia de primera ocupación, cédula de habitabilidad
  fr: permis d'habiter
  it: agibilità
  nl: gebruiksvergunning
  pl: pozwolenie na użytkowanie
  pt: licença de habitação
  broader: permit

building collapse:
  de: Gebäudeeinsturz
  en: building collapse
  es: derrumbe
  fr: effondrement d'immeuble
  it: crollo di edifici
  nl: instorting
  pl: zawalenie budynku
  broader: disaster
  see pl: katastrofa budowlana

Roman aqueduct:
  de: Aquädukt
  en: Roman aqueduct
  es: acueducto romano
  fr: aqueduc
  it: acquedotto romano
  nl: aquaduct
  pl: akwedukt
  broader: monument

city gate:
  de: Stadttor
  en: city gate
  es: puerta de la muralla
  fr: porte fortifiée
  it: porta urbica
  nl: stadspoort
  pl: brama miejska
  broader: monument
