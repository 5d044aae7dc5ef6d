# Everyday words for housing, planning, heritage, culture, sport and tourism. See ../../../compile.c.

kitchen:
  de: Küche
  en: kitchen
  es: cocina
  fr: cuisine
  it: cucina
  nl: keuken
  pl: kuchnia

bathroom:
  de: Badezimmer
  en: bathroom
  es: cuarto de baño
  fr: salle de bain
  it: stanza da bagno
  nl: badkamer
  pl: łazienka

living room:
  de: Wohnzimmer
  en: living room
  es: sala de estar
  fr: salle de séjour
  it: ?soggiorno
  nl: woonkamer
  pl: pokój dzienny

ground floor:
  de: Erdgeschoss
  en: ground floor
  es: planta baja
  fr: rez-de-chaussée
  it: piano terra
  nl: begane grond, gelijkvloers
  pl: parter

shed:
  de: Schuppen, Gartenhaus
  en: shed
  es: cobertizo
  fr: abri de jardin
  it: ?tettoia, capanno
  nl: tuinhuis, berging
  pl: szopa, ?altana
  broader: outbuilding

barn:
  bg: плевня
  cs: stodola
  da: lade
  de: Scheune
  el: αχυρώνας
  en: barn
  es: granero, pajar
  fi: lato
  fr: grange
  ga: scioból
  hr: sjenik, sjenici
  hu: pajta
  it: fienile
  nl: schuur, schuren, boerenschuur
  pl: stodoła
  pt: celeiro
  ro: hambar
  sk: stodola
  sl: skedenj
  sv: lada
  see: farm building, animal shed
  broader: farm building

farmhouse:
  de: Bauernhaus, Bauernhäuser
  en: farmhouse
  es: masía, cortijo
  fr: corps de ferme
  it: cascina, masseria, casale
  nl: hoeve, woonboerderij
  pl: dom wiejski
  see es: caserío
  broader: house

outbuilding:
  de: Nebengebäude
  en: outbuilding
  es: edificio anexo
  fr: bâtiment annexe
  it: pertinenze
  nl: bijgebouw
  pl: budynek gospodarczy
  see: shed
  broader: building

flat roof:
  de: Flachdach, Flachdächer
  en: flat roof
  es: azotea, cubierta plana
  fr: toit plat, toiture-terrasse
  it: tetto piano
  nl: plat dak, platte daken
  pl: dach płaski
  see: roof
  broader: roof

roof shape:
  de: Dachform
  en: roof shape
  es: tipo de cubierta
  fr: forme de toit
  it: tipo di copertura
  nl: dakvorm
  pl: kształt dachu
  see: roof

dormer:
  de: Dachgaube, Gaube
  en: dormer
  es: ventana de buhardilla
  fr: lucarne
  it: abbaino
  nl: dakkapel
  pl: lukarna

building foundation:
  de: Fundament
  en: building foundation
  es: cimentación, cimientos
  fr: fondations du bâtiment
  it: fondamenta
  nl: fundering
  pl: fundamenty

residential building:
  de: Wohngebäude, Wohnbauten
  en: residential building
  es: edificio residencial, edificios de viviendas
  fr: bâtiment résidentiel, immeuble d'habitation
  it: edificio residenziale, fabbricati residenziali
  mt: bini residenzjali
  nl: woongebouw
  pl: budynek mieszkalny, budynki mieszkalne, budynków mieszkalnych
  see: housing stock
  broader: building

non-residential building:
  de: Nichtwohngebäude
  en: non-residential building
  es: edificio no residencial
  fr: locaux non résidentiels
  it: fabbricati non residenziali
  nl: utiliteitsbouw, niet-residentiële gebouwen
  pl: budynek niemieszkalny
  see: building use, industrial building
  broader: building

new build:
  da: nybyggeri
  de: Neubau, Neubauten, Neubauwohnung
  en: new build, new housing
  es: obra nueva, vivienda nueva
  fi: uudisrakentaminen
  fr: logement neuf, construction neuve, constructions neuves
  it: nuova costruzione, nuove abitazioni
  mt: bini ġdid
  nl: nieuwbouw, nieuwbouwwoning
  pl: nowe budynki, nowe mieszkania
  sv: nybyggnation
  see: housing completions, construction, construction company
  broader: building

old building:
  de: Altbau, Altbauten
  en: old building
  es: edificio antiguo
  fr: bâti ancien, logement ancien
  it: vecchi edifici
  nl: oude gebouwen
  pl: stare budownictwo
  see: year of construction
  broader: building

housing starts:
  de: Baubeginne
  en: housing starts
  es: viviendas iniciadas
  fr: logements commencés, mises en chantier
  it: abitazioni iniziate
  nl: in aanbouw genomen woningen
  pl: mieszkania rozpoczęte
  see: housing completions
  broader: house building

semi-detached house:
  de: Doppelhaus, Doppelhaushälfte
  en: semi-detached house
  es: vivienda pareada
  fi: paritalo
  fr: maison jumelée
  hu: ikerház
  it: casa bifamiliare
  nl: twee-onder-een-kap, halfopen bebouwing
  pl: dom bliźniaczy
  see: house
  see de: Zweifamilienhaus
  broader: house

detached house:
  de: Einfamilienhaus, Einfamilienhäuser
  en: detached house, single-family house
  es: vivienda unifamiliar
  fr: maison individuelle
  it: casa unifamiliare, villetta
  nl: eengezinswoning, vrijstaande woning
  pl: dom jednorodzinny
  see: house, home ownership
  broader: house

tenement:
  de: Mietshaus, Mietshäuser, Zinshaus
  en: tenement
  es: casa de vecinos
  fr: immeuble de rapport
  it: casa di ringhiera
  nl: huurkazerne
  pl: kamienica
  see: apartment building
  broader: apartment building

dwelling type:
  de: Wohnungstyp, Wohnform
  en: dwelling type, housing type
  es: tipo de vivienda
  fr: type de logement
  it: tipo di alloggio, tipologia abitativa
  nl: woningtype, woonvorm
  pl: rodzaj mieszkania
  see: housing

building type:
  de: Gebäudetyp, Gebäudeart, Bauart, Bauarten
  en: building type
  es: tipo de edificio
  fr: type de bâtiment
  it: tipologia edilizia
  nl: gebouwtype
  pl: rodzaj budynku
  see: building use

building use:
  de: Gebäudenutzung, Gebäudefunktion
  en: building use
  es: uso del edificio
  fr: usage des bâtiments
  it: destinazione d'uso
  nl: gebruiksdoel, gebouwfunctie
  pl: funkcja budynku
  see: building type, non-residential building

building condition:
  de: Gebäudezustand, Bauzustand
  en: building condition
  es: estado del edificio
  fr: état du bâti
  it: stato di conservazione edifici
  nl: bouwkundige staat
  pl: stan techniczny budynków
  see: building inspection

building inspection:
  de: Bauaufsicht, Baupolizei
  en: building inspection
  es: inspección técnica de edificios
  fi: rakennusvalvonta
  fr: contrôle des constructions
  it: vigilanza edilizia
  nl: bouwtoezicht
  pl: nadzór budowlany
  see: building permit, building condition

building application:
  de: Bauantrag, Bauanträge, Baugesuch
  en: building application, planning application
  es: solicitud de licencia de obras
  fr: demande de permis de construire
  it: pratiche edilizie, istanze edilizie, pratica edilizia
  nl: bouwaanvraag, bouwaanvragen
  pl: wniosek o pozwolenie na budowę
  see: building permit, minor building works, development charge
  broader: building permit

building project:
  da: byggeprojekt
  de: Bauprojekt, Bauvorhaben
  en: building project, construction project
  es: proyecto de construcción
  fi: rakennushanke
  fr: projet de construction
  hu: építési projekt
  it: intervento edilizio
  nl: bouwproject, bouwplan
  pl: inwestycja budowlana
  pt: projeto de construção
  sv: byggprojekt
  see: construction, construction site, property developer
  broader: construction

property developer:
  de: Bauträger, Projektentwickler
  en: property developer
  es: promotor inmobiliario
  fr: promoteur immobilier
  it: promotore immobiliare
  nl: projectontwikkelaar, bouwpromotor
  pl: deweloper
  see: building project

landlord:
  bg: наемодател
  da: udlejer
  de: Vermieter
  en: landlord
  es: arrendador
  et: üürileandja
  fi: vuokranantaja
  fr: bailleur
  ga: tiarna talún
  hu: főbérlő
  it: locatore
  nl: verhuurder
  pl: wynajmujący
  pt: senhorio
  sv: hyresvärd
  see: rent, tenant

rent arrears:
  de: Mietschulden, Mietrückstände
  en: rent arrears
  es: impago de alquiler
  fr: impayés de loyer
  it: morosità incolpevole
  nl: huurachterstand
  pl: zaległości czynszowe, zadłużenie czynszowe
  broader: debt

rent control:
  de: Mietpreisbremse, Mietendeckel
  en: rent control
  es: límite de alquiler
  fr: encadrement des loyers
  it: canone concordato
  nl: huurregulering
  pl: regulacja czynszów
  see: rent
  see es: zona tensionada
  broader: housing policy

rent increase:
  de: Mieterhöhung
  en: rent increase
  es: subida del alquiler
  fr: hausse des loyers
  it: aumento degli affitti
  nl: huurverhoging, huurstijging
  pl: podwyżka czynszu
  see: rent
  broader: rent

housing costs:
  de: Wohnkosten
  en: housing costs
  es: gastos de vivienda
  fi: asumiskulut
  fr: coût du logement
  hr: troškovi stanovanja
  it: spese per l'abitazione
  nl: ?woonlasten, woonkosten
  pl: koszty mieszkaniowe
  see: rent, household bills, waste charge, water price
  broader: cost of living

housing conditions:
  de: Wohnverhältnisse, Wohnsituation, Wohnqualität
  en: housing conditions
  es: condiciones de la vivienda
  fr: conditions de logement
  it: condizioni abitative
  nl: woonsituatie, woningkwaliteit, woonkwaliteit
  pl: warunki mieszkaniowe
  see: housing, overcrowding
  broader: housing

housing applicants:
  de: Wohnungssuchende
  en: housing applicants
  es: demandantes de vivienda, solicitantes de vivienda
  fr: demandeurs de logement
  it: domande di alloggio
  nl: woningzoekenden, kandidaat-huurders
  pl: oczekujący na mieszkanie
  see: social housing

housing allocation:
  de: Wohnungsvergabe
  en: housing allocation
  es: adjudicación de viviendas
  fr: attribution de logements
  it: assegnazione alloggi
  nl: woningtoewijzing, woonruimteverdeling
  pl: przydział mieszkań
  see: social housing

housing subsidy:
  de: Wohnraumförderung, Wohnbauförderung
  en: housing subsidy
  es: ayudas a la vivienda
  fr: aides à la pierre
  it: edilizia agevolata
  nl: woonsubsidie, woonpremie
  pl: dopłaty mieszkaniowe
  see: social housing, renovation grant
  broader: subsidy

housing tenure:
  de: Wohnstatus, Wohnbesitzverhältnis
  en: housing tenure
  es: régimen de tenencia
  fr: statut d'occupation
  it: titolo di godimento
  nl: eigendomssituatie
  pl: tytuł prawny do mieszkania
  see: home ownership

unfit housing:
  de: unbewohnbar, unbewohnbare Wohnung
  en: unfit housing, substandard housing
  es: infravivienda
  fr: habitat indigne, logement insalubre, immeuble insalubre
  it: inagibile, inagibilità
  nl: onbewoonbaar
  pl: mieszkania substandardowe
  see: derelict building
  broader: housing

occupied dwellings:
  de: bewohnte Wohnungen
  en: occupied dwellings
  es: viviendas ocupadas
  fr: logements occupés
  it: abitazioni occupate
  nl: bewoonde woningen
  pl: mieszkania zamieszkane
  see: housing stock, main residence
  broader: housing stock

senior housing:
  da: ældrebolig
  de: Seniorenwohnung, Altenwohnung
  en: senior housing
  es: viviendas para mayores
  fi: senioritalo
  fr: résidence senior, résidence seniors
  it: alloggi per anziani
  nl: seniorenwoning, ouderenwoning
  pl: mieszkania dla seniorów
  sv: seniorboende
  see: assisted living, nursing home
  broader: housing

price per square metre:
  de: Quadratmeterpreis
  en: price per square metre
  es: precio por metro cuadrado
  fr: prix au mètre carré
  it: prezzo al metro quadro
  nl: vierkantemeterprijs
  pl: cena za metr kwadratowy
  see: property price
  broader: property price

cadastral value:
  de: Einheitswert, Grundsteuerwert
  el: αντικειμενική αξία, αντικειμενικές αξίες
  en: cadastral value
  es: valor catastral
  fr: valeur locative cadastrale
  it: rendita catastale
  lv: kadastrālā vērtība
  nl: kadastraal inkomen, WOZ-waarde
  pl: wartość katastralna
  pt: valor patrimonial
  see: property price, property tax, property valuation
  see nl: WOZ
  broader: property valuation

property valuation:
  da: ejendomsvurdering
  de: Immobilienbewertung, Wertermittlung
  en: property valuation
  es: tasación
  fr: expertise immobilière
  ga: luacháil maoine
  it: stima immobiliare
  nl: taxatie
  pl: wycena nieruchomości
  pt: avaliação de casas
  see: property price, market value, cadastral value

market value:
  de: Verkehrswert
  en: market value
  es: valor de mercado
  fr: valeur vénale
  it: valore di mercato
  nl: marktwaarde
  pl: wartość rynkowa
  see: property valuation
  broader: property price

landowner:
  de: Grundeigentümer, Grundbesitzer, Grundstückseigentümer
  en: landowner
  es: propietario del suelo
  fr: propriétaire foncier
  it: proprietario terriero
  nl: grondeigenaar
  pl: właściciel gruntu
  see: land registry, land ownership
  see nl: grondbezit

land lease:
  bg: аренда, наем на земя
  cs: pacht, pronájem půdy
  da: forpagtning, jordforpagtning, forpagte
  de: Pacht, Verpachtung, Pachtvertrag, Pachtverträge, verpachten
  en: land lease
  es: arrendamiento rústico
  et: põllumaa rent
  fi: pellon vuokra, maanvuokra, vuokrapelto, vuokrapellon
  fr: fermage
  hr: zakup poljoprivrednog zemljišta, zakup zemljišta, najam zemljišta
  hu: földbérlet, földhaszonbérlet, haszonbérlet
  it: affitto terreni, affitto terreni agricoli
  lt: žemės nuoma
  lv: lauksaimniecības zemes noma
  nl: pacht, verpachting
  pl: dzierżawa, dzierżawa gruntów rolnych, dzierżawa ziemi
  pt: arrendamento rural
  ro: arendă
  sk: nájom pôdy, prenájom pôdy
  sl: zakup kmetijskih zemljišč, najem kmetijske zemlje
  sv: jordbruksarrende, arrende, arrendera
  see: land consolidation, farmland prices

land subdivision:
  de: Grundstücksteilung, Parzellierung
  en: land subdivision
  es: parcelación
  fi: lohkominen
  fr: lotissement
  it: lottizzazione
  nl: verkaveling
  pl: podział nieruchomości
  see: land parcel

land readjustment:
  de: Baulandumlegung, Umlegung
  en: land readjustment
  es: reparcelación
  fr: remembrement urbain
  it: ?ricomposizione fondiaria
  nl: herverkaveling
  pl: scalenie i podział
  broader: land consolidation

cadastral district:
  de: Gemarkung, Katastralgemeinde
  en: cadastral district
  es: polígono catastral
  fr: section cadastrale
  it: foglio catastale, comune catastale
  nl: kadastrale gemeente, kadastrale sectie, kadastrale afdeling, kadasterafdeling
  pl: obręb ewidencyjny, obręby
  see: cadastre, cadastral map

undeveloped land:
  de: unbebaut, unbebaute Grundstücke
  en: undeveloped land, vacant land
  es: sin edificar, suelo vacante, solares vacíos
  fr: non bâti
  ga: láithreán folamh
  hu: beépítetlen terület
  it: inedificato
  nl: onbebouwd, onbebouwde percelen, braakliggend terrein
  pl: niezabudowany
  pt: terreno devoluto
  ro: teren viran
  see: building land, brownfield, land for sale

residential area:
  da: boligområde
  de: Wohngebiet, Wohnbaufläche
  en: residential area
  es: zona residencial, suelo residencial
  fi: asuinalue
  fr: zone résidentielle
  it: aree residenziali
  nl: woongebied, woonzone, woonbuurt
  pl: tereny mieszkaniowe
  sv: bostadsområde
  see: zoning plan, city district, housing estate

mixed-use area:
  de: Mischgebiet, Mischnutzung
  en: mixed-use area
  es: uso mixto
  fr: zone mixte
  it: zona mista
  nl: gemengd gebied
  pl: zabudowa mieszkaniowo-usługowa
  see: zoning plan

development area:
  de: Neubaugebiet, Entwicklungsgebiet
  en: development area
  es: suelo urbanizable
  fr: zone à urbaniser, ZAC
  it: zona di espansione, ambiti di trasformazione
  nl: woonuitbreidingsgebied, ontwikkelingsgebied
  pl: tereny rozwojowe
  see: building land, zoning plan
  broader: building land

regional plan:
  da: regionalplan
  de: Regionalplan, Regionalplanung, Raumordnungsplan
  en: regional plan
  es: plan territorial
  et: maakonnaplaneering
  fi: maakuntakaava
  fr: SCoT, SRADDET
  it: piano territoriale, PTCP
  nl: gewestplan, streekplan
  pl: plan zagospodarowania województwa
  see: spatial planning, regional development
  broader: spatial planning

master plan:
  de: Masterplan, Rahmenplan, Stadtentwicklungskonzept
  en: master plan
  es: plan director
  fr: schéma directeur, plan guide
  it: masterplan, piano strutturale
  nl: masterplan, structuurvisie, structuurplan
  pl: studium uwarunkowań
  see: urban planning, land-use plan
  broader: urban planning
  see nl: omgevingsvisie

development freeze:
  de: Veränderungssperre, Bausperre
  en: development freeze
  es: suspensión de licencias
  fr: sursis à statuer
  it: misure di salvaguardia
  nl: voorbereidingsbesluit
  pl: zakaz zabudowy
  broader: planning restriction

planning restriction:
  de: Baubeschränkung, Baulast
  en: planning restriction
  es: afecciones urbanísticas
  fr: prescriptions d'urbanisme
  it: vincoli urbanistici
  nl: publiekrechtelijke beperking
  pl: ograniczenia zabudowy
  see: zoning plan

planning agreement:
  de: städtebaulicher Vertrag
  en: planning agreement
  es: convenio urbanístico
  fr: projet urbain partenarial
  it: convenzione urbanistica
  nl: anterieure overeenkomst
  pl: umowa urbanistyczna

planning certificate:
  de: Bauvorbescheid
  en: planning certificate
  es: cédula urbanística
  fr: certificat d'urbanisme
  it: certificato di destinazione urbanistica
  nl: stedenbouwkundig attest
  pl: warunki zabudowy
  ro: certificat de urbanism
  see: building permit, urban planning

development charge:
  de: Erschließungsbeitrag
  en: development charge
  es: cuotas de urbanización
  fr: taxe d'aménagement
  it: oneri di urbanizzazione
  nl: exploitatiebijdrage
  pl: opłata adiacencka
  see: building application

building density:
  de: Bebauungsdichte
  en: building density
  es: densidad edificatoria
  fr: densité bâtie
  it: densità edilizia
  nl: bebouwingsdichtheid, woningdichtheid
  pl: gęstość zabudowy
  see: densification

townscape:
  de: Stadtbild, Ortsbild
  en: townscape
  es: paisaje urbano
  fr: paysage urbain
  it: paesaggio urbano
  nl: stadsbeeld, beeldkwaliteit
  pl: krajobraz miejski
  see nl: welstandsnota, welstandsgebied

conservation area:
  de: Denkmalbereich, Erhaltungssatzung, Denkmalzone
  en: conservation area
  es: conjunto histórico
  fr: site patrimonial remarquable, secteur sauvegardé
  it: nuclei storici
  nl: beschermd stadsgezicht, dorpsgezicht
  pl: strefa ochrony konserwatorskiej
  see: monument

temporary use:
  de: Zwischennutzung
  en: temporary use
  es: uso temporal
  fr: urbanisme transitoire
  it: usi temporanei
  nl: tijdelijke invulling
  pl: tymczasowe zagospodarowanie

city centre:
  da: bymidte
  de: Innenstadt, Stadtzentrum, Stadtmitte, Ortskern
  en: city centre, town centre, downtown
  es: centro urbano, centro ciudad
  fi: ?keskusta, kaupunkikeskusta
  fr: centre-ville, centre-bourg
  ga: lár baile
  hu: belváros, városközpont, városközpontok
  it: centro città, centro cittadino
  nl: binnenstad, stadscentrum, stadskern
  pl: śródmieście, centrum miasta
  pt: centro da cidade
  ro: centrul orașului
  sv: innerstad
  see: historic centre, city, capital city

hamlet:
  cs: osada
  de: Weiler
  en: hamlet
  es: aldea, pedanía
  fr: hameau, lieu-dit
  it: ?frazione, borgata
  nl: gehucht, buurtschap
  pl: przysiółek, osada
  pt: lugarejo
  sk: osada
  see: village, settlement
  broader: village

small town:
  da: lille by, småby
  de: Kleinstadt, Kleinstädte
  en: small town
  es: pequeña ciudad
  fr: petite ville
  it: cittadina
  nl: kleine stad
  pl: miasteczko, małe miasta
  see: small municipalities, village

small municipalities:
  de: kleine Gemeinden
  en: small municipalities
  es: municipios pequeños
  fr: petites communes
  it: piccoli comuni
  nl: kleine gemeenten
  pl: małe gminy
  see: small town

capital city:
  bg: столица
  cs: hlavní město
  da: hovedstad
  de: Hauptstadt
  el: πρωτεύουσα
  en: capital city
  es: ciudad capital, capitales
  et: pealinn
  fi: pääkaupunki, pääkaupungin
  fr: ?capitale
  hr: glavni grad
  hu: főváros
  it: ?capitale
  lt: sostinė
  lv: galvaspilsēta
  mt: kapitali
  nl: hoofdstad, hoofdsteden
  pl: stolica
  pt: capital do país, capitais
  ro: capitală
  sk: hlavné mesto, hlavných miest
  sl: glavno mesto
  sv: huvudstad
  see: regional capital, city, city centre

regional capital:
  de: Landeshauptstadt
  en: regional capital
  es: capital de provincia
  fr: chef-lieu
  it: capoluogo
  nl: provinciehoofdstad
  pl: miasto wojewódzkie
  see: capital city, city

neighbours:
  de: Nachbarn, Nachbarschaft
  en: neighbours, neighbors
  es: ?vecinos, vecindad
  fr: voisins, voisinage
  it: vicinato, vicini di casa
  nl: ?buren, buurtbewoners
  pl: sąsiedzi, sąsiedztwo, sąsiedzki

neighbourhood association:
  de: Nachbarschaftsverein, Bürgerverein
  en: neighbourhood association
  es: asociación de vecinos, asociación vecinal
  fr: comité de quartier
  it: comitato di quartiere
  nl: buurtvereniging, buurtcomité, wijkcomité
  pl: stowarzyszenie mieszkańców
  pt: associação de moradores
  see: association, community centre
  broader: association

neighbourhood management:
  de: Quartiersmanagement
  en: neighbourhood management
  es: plan de barrios
  fr: gestion urbaine de proximité
  it: contratto di quartiere
  nl: wijkbeheer, wijkaanpak
  pl: zarządzanie dzielnicą

liveability:
  de: lebenswerte Stadt
  en: liveability, livability
  es: habitabilidad urbana
  fr: vivabilité
  it: vivibilità
  nl: leefbaarheid
  pl: warunki zamieszkania
  see: living environment, quality of life

living environment:
  de: Wohnumfeld
  en: living environment
  es: entorno residencial
  fr: cadre de vie
  it: ambiente di vita
  nl: woonomgeving
  pl: otoczenie mieszkaniowe
  see: liveability

street renaming:
  de: Straßenumbenennung
  en: street renaming
  es: cambio de nombre de calles
  fr: changement de nom de rue
  it: ridenominazione strade
  nl: straatnaamwijziging
  pl: zmiana nazwy ulicy
  see: street name, street naming
  broader: street naming

street naming:
  de: Straßenbenennung
  en: street naming
  es: denominación de calles
  fr: dénomination des voies
  it: intitolazione strade
  nl: straatnaamgeving
  pl: nadawanie nazw ulicom
  see: street renaming

palace:
  bg: дворец, дворци
  de: Palast, Palais, ?Schloss, Schlösser
  el: παλάτι
  en: palace
  es: palacio
  fr: palais
  ga: pálás
  hr: palača
  hu: palota
  it: reggia
  mt: palazz
  nl: paleis, paleizen
  pl: pałac, pałacyk
  pt: palácio
  ro: palat
  see: castle, fortress, manor house, fortification
  broader: castle
  see it: palazzo storico

manor house:
  da: herregård
  de: Gutshaus, Rittergut, Herrenhaus, Gutshof
  en: manor house, stately home, country estate
  es: pazo, casa señorial
  et: mõis, mõisad
  fi: kartano
  fr: manoir
  it: villa padronale
  lt: ?dvaras
  lv: muiža
  nl: landgoed, buitenplaats, landhuis
  pl: dworek, ?dwór, dworki
  ro: conac
  sk: kaštieľ
  sl: dvorec, dvorca
  sv: herrgård
  see: historic house, castle, fortress, palace, fortification
  broader: historic house

bunker:
  bg: бункер
  cs: bunkr
  da: bunker
  de: Bunker, Bunkeranlage
  en: bunker
  es: búnker
  fr: blockhaus, bunker
  hr: bunker
  hu: bunker
  it: bunker
  nl: bunker
  pl: bunkier, bunkry
  pt: bunker
  ro: buncăr, buncăre
  sk: bunker, bunkru
  sl: bunker, bunkerji
  sv: bunker, bunkrar
  see: air-raid shelter, emergency shelter

air-raid shelter:
  de: Luftschutzbunker
  en: air-raid shelter
  es: ?refugio antiaéreo
  et: varjend, varjendid
  fi: väestönsuoja
  fr: abri antiaérien
  it: ?rifugio antiaereo
  lt: priedanga
  lv: patvertne
  nl: ?schuilkelder
  pl: ?schron
  see: bunker, civil protection, crisis management, emergency shelter
  broader: bunker

moat:
  de: Burggraben, Stadtgraben
  en: moat
  es: foso
  fr: douves
  it: fossato
  nl: slotgracht
  pl: fosa

burial mound:
  de: Grabhügel, Hügelgrab
  en: burial mound
  es: túmulo
  fr: tumulus
  it: tumulo
  nl: grafheuvel
  pl: kurhan
  see: archaeology
  broader: archaeological site

necropolis:
  de: Gräberfeld, Nekropole
  en: necropolis
  es: necrópolis
  fr: nécropole
  it: necropoli
  nl: grafveld
  pl: cmentarzysko, nekropolia
  see: archaeology
  broader: archaeological site

hillfort:
  de: Burgwall, Ringwall
  en: hillfort
  es: ?castro
  fr: oppidum
  it: castelliere
  lt: piliakalnis
  lv: pilskalns
  nl: walburg
  pl: grodzisko
  see: archaeology, mountain
  broader: archaeological site

archaeological find:
  da: arkæologiske fund
  de: Bodenfund, archäologische Funde
  en: archaeological find
  es: hallazgo arqueológico
  fr: mobilier archéologique
  it: reperti archeologici
  nl: archeologische vondsten
  pl: znalezisko archeologiczne
  see: archaeology
  broader: archaeology

rock art:
  de: Felskunst, Höhlenmalerei
  en: rock art, cave painting
  es: arte rupestre
  fr: art rupestre
  it: arte rupestre
  nl: rotskunst
  pl: sztuka naskalna
  broader: cultural heritage

battlefield:
  de: Schlachtfeld
  en: battlefield
  es: campo de batalla
  fr: champ de bataille
  it: campo di battaglia
  nl: slagveld
  pl: pole bitwy

mass grave:
  de: Massengrab, Massengräber
  en: mass grave
  es: fosa común
  fr: fosse commune
  it: fossa comune
  nl: massagraf
  pl: zbiorowa mogiła
  broader: grave

gravestone:
  de: Grabstein, Grabmal
  en: gravestone, tombstone
  es: lápida
  fr: pierre tombale
  it: pietra tombale
  nl: grafsteen, grafmonument, grafzerk
  pl: nagrobek
  see: cemetery

mausoleum:
  de: Mausoleum
  en: mausoleum
  es: mausoleo
  fr: mausolée
  it: mausoleo
  nl: mausoleum
  pl: mauzoleum
  broader: grave

stumbling stones:
  de: Stolpersteine
  en: stumbling stones
  es: Stolpersteine
  fr: pavés de mémoire
  it: pietre d'inciampo
  nl: struikelstenen, Stolpersteine
  pl: kamienie pamięci
  see: war memorial
  broader: memorial

commemoration:
  de: Gedenken
  en: commemoration, remembrance
  es: conmemoración
  fr: commémoration
  it: commemorazione
  nl: herdenking
  pl: upamiętnienie
  see: historical memory
  broader: historical memory

historical memory:
  de: Erinnerungskultur
  en: historical memory
  es: memoria histórica, memoria democrática
  fr: mémoire historique
  it: memoria storica
  nl: herinneringscultuur
  pl: pamięć historyczna
  see: commemoration

war victims:
  de: Kriegsopfer, Kriegstote
  en: war victims
  es: víctimas de guerra
  fr: victimes de guerre
  it: vittime di guerra
  nl: oorlogsslachtoffers
  pl: ofiary wojny
  see: fallen soldiers

fallen soldiers:
  de: Gefallene
  en: fallen soldiers, war dead
  es: caídos en guerra
  fr: morts pour la France
  it: caduti in guerra
  nl: gesneuvelden
  pl: polegli
  see: war victims
  broader: war victims

heraldry:
  de: Heraldik
  en: heraldry
  es: heráldica
  fr: héraldique
  it: araldica
  nl: heraldiek
  pl: heraldyka
  see: coat of arms

inscription:
  de: Inschrift
  en: inscription
  es: epigrafía
  fr: épigraphie
  it: epigrafe
  nl: inscriptie
  pl: inskrypcja

chronicle:
  de: Chronik
  en: chronicle
  es: ?crónica
  fr: ?chronique
  it: cronistoria
  nl: kroniek
  pl: kronika
  see: history

local history:
  de: Heimatgeschichte, Stadtgeschichte, Heimatkunde
  en: local history
  es: historia local
  fr: histoire locale
  it: storia locale
  nl: heemkunde, stadsgeschiedenis
  pl: historia lokalna
  see: history
  broader: history

oral history:
  de: Zeitzeugen
  en: oral history
  es: historia oral
  fr: histoire orale
  it: storia orale
  nl: mondelinge geschiedenis
  pl: historia mówiona
  broader: history

historical photos:
  de: historische Fotos
  en: historical photos, old photographs
  es: fotografías antiguas
  fr: photographies anciennes
  it: foto storiche
  nl: oude foto's
  pl: stare zdjęcia, fotografie archiwalne
  see: photo, photo archive, image bank
  broader: photo

photo archive:
  da: billedarkiv
  de: Bildarchiv, Fotoarchiv
  en: photo archive
  es: fototeca, archivo fotográfico
  fi: kuva-arkisto
  fr: photothèque
  it: archivio fotografico, fototeca
  nl: beeldbank, fotoarchief, fotoarchieven
  pl: archiwum fotograficzne
  sv: bildarkiv
  see: historical photos, photo, digital asset management, image bank, picture
  broader: archive

parish register:
  da: kirkebøger
  de: Kirchenbuch, Kirchenbücher
  en: parish register
  es: libros parroquiales
  fr: registres paroissiaux
  it: registri parrocchiali
  nl: parochieregister
  pl: księgi metrykalne, ksiąg metrykalnych
  sv: kyrkböcker
  see: genealogy
  see nl: doopboek

finding aid:
  de: Findbuch, Findmittel
  en: finding aid
  es: inventario de archivo
  fr: instrument de recherche
  it: inventario archivistico
  nl: archiefinventaris
  pl: inwentarz archiwalny
  see: archive

art restoration:
  de: Restaurierung
  en: art restoration
  es: restauración de arte
  fr: restauration d'œuvres
  it: restauro
  nl: restauratie
  pl: konserwacja zabytków

historic garden:
  de: Gartendenkmal, Schlosspark, Schlossgarten
  en: historic garden
  es: jardín histórico
  fr: jardin remarquable, jardin historique
  it: giardino storico
  nl: historische tuin, kasteelpark
  pl: park zabytkowy
  see: park
  broader: park

heritage day:
  de: Tag des offenen Denkmals
  en: heritage day
  es: jornadas de patrimonio
  fr: journées du patrimoine
  it: giornate del patrimonio
  nl: Open Monumentendag, Erfgoeddag
  pl: dni dziedzictwa
  broader: cultural event

movable heritage:
  de: bewegliches Kulturgut
  en: movable heritage
  es: patrimonio mueble
  fr: objets mobiliers
  it: beni culturali mobili
  nl: roerend erfgoed
  pl: zabytki ruchome
  see: cultural heritage
  broader: cultural heritage

Roman era:
  de: Römerzeit, römisch, Römer
  en: Roman era, Romans
  es: época romana
  fr: gallo-romain, époque romaine
  it: epoca romana
  nl: Romeins, Romeinen
  pl: rzymski
  broader: antiquity

antiquity:
  de: Antike, Altertum
  en: antiquity
  es: edad antigua
  fr: Antiquité
  it: antichità
  nl: oudheid
  pl: starożytność
  broader: history

Stone Age:
  de: Steinzeit
  en: Stone Age
  es: edad de piedra
  fr: âge de pierre
  it: età della pietra
  nl: steentijd
  pl: epoka kamienia
  see: prehistory, Neolithic, Palaeolithic
  broader: prehistory

Neolithic:
  de: Neolithikum, Jungsteinzeit
  en: Neolithic
  es: neolítico
  fr: néolithique
  it: neolitico
  nl: neolithicum
  pl: neolit
  see: Stone Age, Palaeolithic
  broader: Stone Age

Palaeolithic:
  de: Altsteinzeit
  en: Palaeolithic
  es: paleolítico
  fr: paléolithique
  it: paleolitico
  nl: paleolithicum
  pl: paleolit
  see: Stone Age, Neolithic
  broader: Stone Age

Bronze Age:
  de: Bronzezeit
  en: Bronze Age
  es: edad del bronce
  fr: âge du bronze
  it: età del bronzo
  nl: bronstijd
  pl: epoka brązu
  see: prehistory
  broader: prehistory

Iron Age:
  de: Eisenzeit
  en: Iron Age
  es: edad del hierro
  fr: âge du fer
  it: età del ferro
  nl: ijzertijd
  pl: epoka żelaza
  see: prehistory
  broader: prehistory

Gothic:
  de: Gotik, gotisch
  en: Gothic
  es: gótico
  fr: gothique
  it: gotico
  nl: gotiek, gotisch
  pl: gotyk, gotycki
  broader: architectural style

Romanesque:
  de: Romanik
  en: Romanesque
  es: románico
  fr: art roman
  it: romanico
  nl: romaans
  pl: romański
  broader: architectural style

Renaissance:
  de: Renaissance
  en: Renaissance
  es: Renacimiento, renacentista
  fr: Renaissance
  it: Rinascimento, rinascimentale
  nl: renaissance
  pl: renesans

colonialism:
  de: Kolonialismus, kolonial
  en: colonialism
  es: colonialismo
  fr: colonialisme
  it: colonialismo
  nl: kolonialisme, koloniaal
  pl: kolonializm

slavery:
  de: Sklaverei
  en: slavery
  es: esclavitud
  fr: esclavage
  it: schiavitù
  nl: slavernij
  pl: niewolnictwo

Nazism:
  de: Nationalsozialismus, NS-Zeit
  en: Nazism
  es: nazismo
  fr: nazisme
  it: nazismo
  nl: nazisme
  pl: nazizm

famous people:
  de: Persönlichkeiten
  en: famous people, notable people
  es: personajes ilustres
  fr: personnalités, personnages célèbres
  it: personaggi illustri
  nl: bekende personen
  pl: znane osoby
  see: biography

art museum:
  de: Kunstmuseum, Kunstmuseen, Gemäldegalerie
  en: art museum
  es: museo de arte, pinacoteca
  fr: musée des beaux-arts
  it: pinacoteca, museo d'arte
  nl: kunstmuseum, kunstmusea
  pl: muzeum sztuki
  see: museum
  broader: museum

local history museum:
  de: Heimatmuseum, Stadtmuseum
  en: local history museum
  es: museo local
  fr: musée d'histoire locale
  it: museo civico
  nl: streekmuseum, stadsmuseum
  pl: muzeum regionalne
  see: museum
  broader: museum

natural history museum:
  de: Naturkundemuseum
  en: natural history museum
  es: museo de ciencias naturales
  fr: muséum d'histoire naturelle
  it: museo di storia naturale
  nl: natuurhistorisch museum
  pl: muzeum przyrodnicze
  see: museum
  broader: museum

museum visitors:
  de: Museumsbesucher, Museumsbesuche, Museumseintritte
  en: museum visitors
  es: visitantes de museos
  fr: fréquentation des musées
  it: visitatori dei musei, visitatori musei, ingressi musei, accessi musei
  nl: museumbezoek, museumbezoekers
  pl: zwiedzający muzea, frekwencja w muzeach
  see: museum, visitor numbers
  broader: visitor numbers

art collection:
  de: Kunstsammlung
  en: art collection
  es: colección de arte
  fr: collection d'art
  it: collezione d'arte
  nl: kunstcollectie
  pl: kolekcja sztuki
  see: art, museum
  broader: museum collection

exhibition space:
  de: Ausstellungsraum, Ausstellungsräume
  en: exhibition space
  es: sala de exposiciones
  fr: salle d'exposition
  it: spazio espositivo
  nl: tentoonstellingsruimte
  pl: sala wystawowa
  see: art gallery, exhibition

painting:
  bg: картина, живопис
  da: maleri
  de: Gemälde, Malerei
  el: ζωγραφική
  en: painting, paintings
  es: pintura, ?cuadro, ?cuadros
  et: maal, maalid
  fi: maalaus, taulu
  fr: peinture, ?tableau
  hu: festmény
  it: dipinto, pittura, ?quadro
  lt: ?paveikslas, tapyba
  lv: glezna, glezniecība
  mt: pittura, kwadri
  nl: schilderij, schilderkunst
  pl: malarstwo, ?obraz
  pt: pintura, ?quadro
  ro: pictură, tablou, tablouri
  sk: maľba
  sl: slikarstvo, slike na platnu
  sv: målning, tavlor, måleri
  see: art, artist, fine art painter
  broader: art

drawing:
  bg: рисунка
  cs: kresba, kreseb
  da: tegning
  de: Zeichnung
  en: drawing
  es: dibujo
  fi: piirros, piirroksen
  fr: dessin
  hr: crtež
  hu: rajz
  it: ?disegno
  lt: piešinys
  lv: zīmējums
  mt: tpinġija
  nl: ?tekening
  pl: rysunek, rysunki
  pt: ?desenho
  ro: ?desen
  sk: kresba, kresieb
  sl: risba
  sv: teckning
  see: illustration, poster
  broader: visual arts

engraving:
  de: Druckgrafik, Kupferstich
  en: engraving
  es: grabado
  fr: estampe, gravure
  it: incisione
  nl: prent, gravure
  pl: rycina
  broader: art

portrait:
  de: Porträt, Bildnis
  en: portrait
  es: retrato
  fr: ?portrait
  it: ritratto
  nl: portret
  pl: portret

fresco:
  de: Fresko
  en: fresco
  es: pintura al fresco
  fr: fresque
  it: affresco, affreschi
  lt: freska
  nl: fresco
  pl: fresk
  see: mural
  see pl: polichromia
  broader: mural

mosaic art:
  de: ?Mosaik
  en: mosaic art
  es: ?mosaico
  fr: ?mosaïque
  it: ?mosaico
  nl: ?mozaïek
  pl: ?mozaika
  broader: art

tapestry:
  de: Wandteppich
  en: tapestry
  es: tapiz
  fr: tapisserie
  it: arazzo
  nl: wandtapijt
  pl: gobelin, arras
  broader: decorative arts

folk costume:
  bg: носия
  cs: kroj
  de: Tracht
  en: folk costume
  es: traje tradicional
  et: rahvarõivas
  fr: costume traditionnel
  hr: narodna nošnja
  it: costume tradizionale
  lv: tautastērps
  nl: klederdracht
  pl: strój ludowy
  ro: port popular
  sk: kroj
  sl: narodna noša
  see: tradition, intangible heritage
  broader: tradition

ethnography:
  de: Volkskunde, Ethnografie
  en: ethnography
  es: etnografía, etnológico
  fr: ethnographie
  hu: néprajz
  it: etnografia, etnografico
  nl: volkskunde, etnografie
  pl: etnografia
  see: tradition
  broader: anthropology

poet:
  bg: поет
  de: Dichter
  en: poet
  es: poeta
  fr: poète
  ga: filí
  hr: pjesnik
  hu: költő
  it: poeta
  mt: poeta
  nl: ?dichter
  pl: poeta
  pt: poeta
  ro: poet
  sl: pesnik
  see: poetry, literature, writer, novel
  broader: writer

fiction:
  de: Belletristik
  en: fiction
  es: narrativa
  fr: fiction
  it: narrativa
  nl: fictie
  pl: beletrystyka
  see: book, novel
  broader: literature

novel:
  bg: роман
  cs: román
  da: roman
  de: Roman
  el: μυθιστόρημα
  en: ?novel
  es: novela
  et: romaan
  fi: romaani
  fr: ?roman
  ga: úrscéal
  hr: roman
  hu: regény
  it: romanzo
  lt: romanas
  lv: romāns
  mt: rumanz
  nl: roman
  pl: powieść
  pt: romance
  ro: ?roman, ?romane
  sk: román
  sl: roman
  sv: roman
  see: fiction, book, literature, publishing house, bookshop, writer, poetry, poet
  broader: fiction

non-fiction:
  de: Sachbuch, Sachbücher
  en: non-fiction
  es: no ficción
  fr: livre documentaire
  it: saggistica
  nl: non-fictie
  pl: literatura faktu
  see: book
  broader: book

newspaper library:
  de: Zeitungsarchiv
  en: newspaper library
  es: hemeroteca
  fr: hémérothèque
  it: emeroteca
  nl: krantenarchief
  pl: archiwum prasy
  see: newspaper
  broader: archive

radio station:
  de: Radiosender, Hörfunk, Radio
  en: radio station
  es: emisora de radio, radio
  fr: station de radio, radio
  it: emittente radiofonica, radio
  nl: radiozender, radio
  pl: rozgłośnia, stacja radiowa, radio
  see: radio and television, television, radio
  broader: radio

audience ratings:
  de: Einschaltquote
  en: audience ratings
  es: índice de audiencia
  fr: audience télévisée
  it: ascolti televisivi
  nl: kijkcijfers
  pl: oglądalność

reading habits:
  de: Leseverhalten, Lesegewohnheiten
  en: reading habits
  es: hábitos de lectura
  fr: pratiques de lecture
  it: abitudini di lettura
  nl: leesgedrag
  pl: czytelnictwo

library users:
  de: Bibliotheksnutzer, Bibliotheksbesucher
  en: library users
  es: usuarios de bibliotecas, socios biblioteca, socios de bibliotecas
  fr: usagers des bibliothèques
  it: utenti biblioteche
  nl: bibliotheekleden, leners
  pl: czytelnicy, czytelnicy bibliotek
  see: library

library holdings:
  de: Medienbestand, Bibliotheksbestand
  en: library holdings
  es: fondos bibliográficos
  fr: collections des bibliothèques
  it: patrimonio librario
  nl: bibliotheekcollectie
  pl: księgozbiór
  see: library, electronic resources

rare books:
  de: alte Drucke
  en: rare books, early printed books
  es: fondo antiguo
  fr: livres anciens
  it: libri antichi
  nl: oude drukken
  pl: starodruki
  see: incunabula
  broader: book

incunabula:
  de: Inkunabeln
  en: incunabula
  es: incunables
  fr: incunables
  it: incunaboli
  nl: incunabelen
  pl: inkunabuły
  see: rare books
  broader: rare books

singing:
  de: Gesang
  en: singing
  es: canto
  fr: chant
  hu: énekelni
  it: canto
  mt: kant
  nl: zang
  pl: śpiew
  see: music, singer
  broader: music

singer:
  de: Sänger
  en: singer
  es: cantante
  fr: chanteur
  it: cantante
  nl: zanger
  pl: wokalista
  see: singing
  broader: musician

musician:
  bg: музикант
  cs: hudebník
  de: Musiker
  en: musician
  es: músicos
  fi: muusikko
  fr: musicien
  ga: ceoltóir, ceoltóirí
  hr: glazbenik
  hu: zenész
  it: musicista
  mt: mużiċist
  nl: muzikant, musicus
  pl: muzycy
  ro: muzician
  sk: hudobník
  sl: glasbenik
  see: music, song, music school, choir, orchestra, musical instrument
  broader: artist

musical instrument:
  de: Musikinstrument
  en: musical instrument
  es: instrumento musical
  fr: instrument de musique
  it: strumento musicale
  nl: muziekinstrument
  pl: instrument muzyczny
  pt: instrumento musical
  ro: instrument muzical
  see: music, song, musician, music school, choir, orchestra

folk music:
  de: Volksmusik, Volkslied
  en: folk music
  es: música tradicional
  fr: musique traditionnelle
  it: musica popolare
  nl: volksmuziek
  pl: muzyka ludowa
  see: music
  broader: music

pop music:
  de: Popmusik
  en: pop music
  es: música pop
  fr: musique pop
  it: musica leggera
  nl: popmuziek
  pl: muzyka rozrywkowa
  see: music, rock music
  see fr: musiques actuelles
  broader: music

rock music:
  de: Rockmusik
  en: rock music
  es: música rock
  fr: musique rock
  it: musica rock
  nl: rockmuziek
  pl: muzyka rockowa
  see: pop music
  broader: music

music festival:
  da: musikfestival
  de: Musikfestival
  el: φεστιβάλ μουσικής
  en: music festival
  es: festival de música
  fr: festival de musique
  it: festival musicale
  nl: muziekfestival
  pl: festiwal muzyczny
  see: festival, concert
  broader: festival

dance school:
  da: danseskole
  de: Tanzschule
  en: dance school
  es: escuela de danza
  et: tantsukool
  fi: tanssikoulu
  fr: école de danse
  hu: tánciskola
  it: scuola di danza
  nl: dansschool
  pl: szkoła tańca
  sv: dansskola
  see: dance, dance class, opera, ballet

dance class:
  bg: уроци по танци
  cs: kurz tance
  de: Tanzkurs
  en: dance class, dance classes
  es: clases de baile
  fi: tanssitunti, tanssitunnin
  fr: cours de danse
  hr: tečaj plesa
  hu: táncórák
  it: corso di danza
  nl: dansles
  pl: kurs tańca
  pt: aulas de dança
  ro: cursuri de dans
  sk: kurz tanca
  sl: plesni tečaj
  sv: danskurs
  see: dance school, dance, opera, ballet

actor:
  bg: актьор
  cs: herec
  de: Schauspieler
  en: actor, actress
  es: actor, actriz
  fi: näyttelijä
  fr: comédien, ?acteur
  hr: glumac, glumca
  hu: színész
  it: attore, attrice
  nl: acteur, actrice
  pl: aktor
  pt: ator
  ro: actor
  sk: herec, herci
  sl: igralec, igralca
  sv: skådespelare
  see: theatre, performing arts

film director:
  de: Regisseur
  en: film director
  es: director de cine
  fr: réalisateur
  it: regista
  nl: regisseur
  pl: reżyser

theatre company:
  de: Theatergruppe
  en: theatre company
  es: compañía de teatro
  fr: compagnie de théâtre
  it: compagnia teatrale
  nl: theatergezelschap, toneelvereniging
  pl: zespół teatralny
  see: theatre
  broader: theatre

cabaret:
  de: Kabarett, Kleinkunst
  en: cabaret
  es: cabaret
  fr: cabaret
  it: cabaret
  nl: cabaret, kleinkunst
  pl: kabaret
  see: theatre, stand-up comedy
  broader: performing arts

stand-up comedy:
  da: standup
  de: Stand-up-Comedy
  en: stand-up comedy
  es: monólogos de humor
  fi: stand up
  fr: stand-up
  it: stand-up comedy
  nl: stand-upcomedy
  pl: stand-up
  see: cabaret, theatre
  broader: performing arts

live performance:
  de: Aufführung
  en: live performance
  es: espectáculo
  fr: spectacle
  it: spettacolo
  nl: voorstelling
  pl: spektakl, przedstawienie
  see: theatre
  broader: performing arts

film screening:
  de: Filmvorführung
  en: film screening
  es: proyección de películas
  fr: séance de cinéma, séances de cinéma
  it: proiezioni cinematografiche
  nl: filmvertoning
  pl: seans
  pt: sessões de cinema
  see: cinema
  broader: cultural event

cinema admissions:
  de: Kinobesucher, Kinobesuche
  en: cinema admissions
  es: espectadores de cine
  fr: fréquentation cinématographique
  it: ingressi al cinema
  nl: bioscoopbezoek
  pl: widzowie w kinach
  see: cinema
  broader: visitor numbers

film production:
  de: Filmproduktion, Filmwirtschaft
  en: film production
  es: producción cinematográfica
  fr: production cinématographique
  it: produzione cinematografica
  nl: filmproductie
  pl: produkcja filmowa
  see: cinema
  broader: creative industries

cultural participation:
  de: Kulturteilhabe, kulturelle Teilhabe
  en: cultural participation
  es: hábitos culturales, participación cultural
  fr: pratiques culturelles
  it: partecipazione culturale
  nl: cultuurparticipatie, cultuurdeelname
  pl: uczestnictwo w kulturze
  see: culture

cultural association:
  de: Kulturverein
  en: cultural association
  es: asociación cultural
  fr: association culturelle
  hr: kulturno društvo
  it: associazione culturale
  nl: culturele vereniging, cultuurvereniging
  pl: stowarzyszenie kulturalne
  sl: kulturno društvo
  see: association, community centre
  broader: association

cultural event:
  bg: културно събитие
  cs: kulturní akce
  de: Kulturveranstaltung
  en: cultural event
  es: evento cultural, actividades culturales
  et: kultuuriüritus, kultuuriüritused
  fr: événement culturel
  hr: kulturno događanje
  it: eventi culturali, manifestazioni culturali
  nl: cultureel evenement
  pl: wydarzenie kulturalne, impreza kulturalna
  ro: evenimente culturale
  sk: kultúrna akcia
  sl: kulturna prireditev, kulturne prireditve
  see: event, cultural calendar, culture, cultural institution
  broader: event

cultural calendar:
  de: Kulturprogramm, Kulturkalender
  en: cultural calendar
  es: agenda cultural, agenda de cultura
  fr: agenda culturel
  it: agenda culturale
  nl: cultuuragenda, uitagenda
  pl: kalendarz kulturalny
  pt: agenda de cultura
  see: cultural event, culture, event

arts education:
  de: kulturelle Bildung
  en: arts education
  es: educación artística
  fr: éducation artistique
  it: educazione artistica
  nl: cultuureducatie, kunsteducatie
  pl: edukacja kulturalna
  broader: education

literary prize:
  de: Literaturpreis
  en: literary prize
  es: premio literario
  fr: prix littéraire
  it: premio letterario
  nl: literatuurprijs
  pl: nagroda literacka
  broader: award

contest:
  de: ?Wettbewerb
  en: contest
  es: certamen, ?concurso
  fr: ?concours
  it: ?concorso
  nl: prijsvraag, ?wedstrijd
  pl: ?konkurs

exhibitor:
  de: Aussteller
  en: exhibitor
  es: expositor
  fr: exposant
  it: espositore
  nl: exposant, standhouder
  pl: wystawca
  see: trade fair

convention centre:
  bg: конгресен център
  de: Kongresszentrum
  en: convention centre
  es: palacio de congresos
  fr: palais des congrès
  it: centro congressi
  nl: congrescentrum
  pl: centrum kongresowe
  see: conference, exhibition centre, event venue, trade fair
  broader: event venue

exhibition centre:
  de: Messegelände
  el: εκθεσιακό κέντρο
  en: exhibition centre
  es: recinto ferial
  fr: parc des expositions
  it: quartiere fieristico
  nl: beursgebouw
  pl: tereny targowe
  see: convention centre, conference
  broader: event venue

event site:
  de: Festplatz, Veranstaltungsfläche
  en: event site
  es: recinto de fiestas
  fr: champ de foire
  it: area feste
  nl: evenemententerrein, evenementenlocatie
  pl: teren imprez
  see: function room
  broader: event venue

major event:
  de: Großveranstaltung
  en: major event
  es: gran evento
  fr: grand événement
  it: grandi eventi
  nl: grootschalig evenement
  pl: impreza masowa
  see: event
  broader: event

street party:
  de: Straßenfest, Nachbarschaftsfest
  en: street party
  es: fiestas de barrio
  fr: fête de quartier, fête des voisins
  it: festa di quartiere
  nl: straatfeest, buurtfeest
  pl: festyn osiedlowy
  see: festival
  broader: festival

food festival:
  de: Food-Festival
  en: food festival
  es: feria gastronómica
  fr: fête gastronomique
  it: sagra, sagre
  nl: culinair festival
  pl: festiwal kulinarny
  see: festival
  broader: festival

parade:
  de: Festumzug, Parade
  en: parade
  es: desfile, cabalgata
  fr: défilé
  it: sfilata, parata
  nl: optocht, stoet
  pl: parada, pochód
  broader: event

procession:
  de: Prozession
  en: procession
  es: procesión
  fr: procession
  it: processione
  nl: processie
  pl: procesja

anniversary:
  de: Jubiläum, Jahrestag
  en: anniversary
  es: aniversario
  fr: anniversaire
  it: anniversario
  nl: jubileum
  pl: rocznica, jubileusz

ceremony:
  de: Zeremonie, Festakt
  en: ceremony
  es: ceremonia
  fr: cérémonie
  it: cerimonia
  nl: plechtigheid, ceremonie
  pl: uroczystość

open day:
  de: Tag der offenen Tür
  en: open day
  es: puertas abiertas
  fr: portes ouvertes
  it: porte aperte
  nl: open dag, opendeurdag
  pl: dzień otwarty
  broader: event

organiser:
  de: Veranstalter
  en: organiser, organizer
  es: organizador
  fr: organisateur
  it: organizzatore
  nl: ?organisator
  pl: organizator

bonfire:
  de: Freudenfeuer
  en: bonfire
  es: hoguera
  fr: feu de joie
  it: falò
  nl: vreugdevuur
  pl: ?ognisko
  see: campfire, Easter bonfire

campfire:
  de: Lagerfeuer
  en: campfire
  es: fogata
  fr: feu de camp
  it: fuoco da campo
  nl: kampvuur
  pl: ?ognisko
  see: bonfire

Easter bonfire:
  de: Osterfeuer
  en: Easter bonfire
  es: hoguera de Pascua
  fr: feu de Pâques
  it: falò di Pasqua
  nl: paasvuur
  pl: ognisko wielkanocne
  see: bonfire
  broader: bonfire

free admission:
  de: freier Eintritt
  en: free admission
  es: entrada gratuita
  fr: entrée gratuite
  it: ingresso gratuito
  nl: gratis toegang
  pl: wstęp wolny
  see: ticket sales

Christianity:
  de: Christentum, christlich, Christen
  en: Christianity, Christian
  es: cristianismo, cristiano
  fr: christianisme, chrétien
  it: cristianesimo, cristiano
  nl: christendom, christelijk
  pl: chrześcijaństwo, chrześcijanie
  see: religion
  broader: religion

Hinduism:
  de: Hinduismus
  en: Hinduism, Hindu
  es: hinduismo
  fr: hindouisme
  it: induismo
  nl: hindoeïsme
  pl: hinduizm
  broader: religion

atheism:
  de: Atheismus
  en: atheism
  es: ateo, ateísmo
  fr: athée
  it: ateismo
  nl: atheïsme
  pl: ateizm, niewierzący
  see: religious affiliation, non-religious

non-religious:
  de: konfessionslos
  en: non-religious
  es: sin religión
  fr: sans religion
  it: senza religione
  nl: onkerkelijk
  pl: bezwyznaniowy
  see: atheism

religious community:
  de: Religionsgemeinschaft, Glaubensgemeinschaft
  en: religious community
  es: entidad religiosa
  fr: association cultuelle
  it: comunità religiosa
  nl: geloofsgemeenschap, kerkgenootschap
  pl: związek wyznaniowy, związki wyznaniowe
  sl: verska skupnost
  sv: trossamfund
  see: religion, church service, church, monastery, parish, mosque, place of worship

shrine:
  de: Wallfahrtskirche, Wallfahrtsort
  en: shrine
  es: santuario
  fr: sanctuaire
  it: santuario
  nl: bedevaartsoord
  pl: sanktuarium
  see: church
  broader: place of worship

altar:
  de: Altar
  en: altar
  es: altar
  fr: autel
  it: altare
  nl: altaar
  pl: ołtarz
  see: altarpiece

altarpiece:
  de: Altarbild
  en: altarpiece
  es: retablo
  fr: retable
  it: pala d'altare
  nl: retabel
  pl: retabulum
  see: altar

church bell:
  de: Glocke
  en: church bell
  es: campanas
  fr: cloche
  it: ?campane
  nl: kerkklok
  pl: dzwon
  see: carillon

carillon:
  de: Glockenspiel
  en: carillon
  es: carillón
  fr: carillon
  it: carillon
  nl: beiaard, carillon
  pl: carillon
  see: church bell
  broader: musical instrument

bishop:
  de: Bischof
  en: bishop
  es: obispo
  fr: évêque
  it: vescovo
  nl: bisschop
  pl: biskup
  see: diocese

monk:
  de: Mönch
  en: monk
  es: monje
  fr: moine
  it: monaci
  nl: monnik, kloosterling
  pl: zakonnik
  see: nun

nun:
  de: Nonne
  en: nun
  es: monja
  fr: moniale
  it: suore
  nl: kloosterzuster
  pl: zakonnica
  see: monk

rectory:
  de: Pfarrhaus
  en: rectory, vicarage
  es: casa parroquial
  fr: presbytère
  it: casa canonica
  nl: pastorie
  pl: plebania

beguinage:
  de: Beginenhof
  en: beguinage
  es: beguinaje
  fr: béguinage
  it: beghinaggio
  nl: begijnhof
  pl: beginaż

Bible:
  de: Bibel
  en: Bible
  es: Biblia
  fr: Bible
  it: Bibbia
  nl: Bijbel
  pl: Biblia

prayer:
  de: Gebet
  en: prayer
  es: oración
  fr: prière
  it: preghiera
  nl: gebed
  pl: modlitwa

badminton:
  bg: бадминтон
  cs: badminton
  da: badminton
  de: Badminton, Federball
  en: badminton
  es: bádminton
  et: sulgpall
  fi: sulkapallo
  fr: badminton
  hr: badminton
  hu: tollaslabda
  it: badminton
  lt: badmintonas
  lv: badmintons
  nl: badminton
  pl: badminton
  sk: bedminton
  sl: badminton
  see: basketball game, volleyball, tennis, handball, tennis court, padel, rugby
  broader: sport

squash:
  de: Squash
  en: squash
  es: squash
  fr: squash
  it: squash
  nl: squash
  pl: squash
  broader: ball sports

rugby:
  de: Rugby
  en: rugby
  es: rugby
  fr: rugby
  ga: rugbaí
  it: rugby
  nl: rugby
  pl: rugby
  ro: rugby
  see: basketball game, volleyball, tennis, handball, tennis court, badminton, padel
  broader: ball sports

field hockey:
  de: Hockey, Feldhockey
  en: field hockey, hockey
  es: hockey hierba, hockey
  fr: hockey sur gazon
  it: hockey su prato
  nl: hockey
  pl: hokej na trawie
  broader: ball sports

golf:
  de: ?Golf
  en: golf
  es: golf
  fr: golf
  it: golf
  nl: ?golf, golfsport
  pl: golf
  see: golf course
  broader: sport

boxing:
  de: ?Boxen, Boxsport
  en: boxing
  es: boxeo
  fr: boxe
  it: pugilato, boxe
  nl: boksen
  pl: boks
  see: martial arts
  broader: martial arts

wrestling:
  de: Ringkampf
  en: wrestling
  es: lucha libre
  fr: lutte sportive
  it: lotta libera
  nl: worstelen
  pl: zapaśnictwo
  see: martial arts
  broader: martial arts

karate:
  de: Karate
  en: karate
  es: kárate
  fr: karaté
  it: karate
  nl: karate
  pl: karate
  see: martial arts
  broader: martial arts

sport fencing:
  de: Fechten
  en: sport fencing
  es: esgrima
  fr: escrime
  it: ?scherma
  nl: schermsport
  pl: szermierka
  broader: sport

half marathon:
  de: Halbmarathon
  en: half marathon
  es: media maratón
  fr: semi-marathon
  it: mezza maratona
  nl: halve marathon
  pl: półmaraton
  pt: meia maratona
  ro: semimaraton
  see: marathon, running, athletics, running route, road race
  broader: running

road race:
  de: Stadtlauf, Volkslauf
  en: road race, fun run
  es: carrera popular
  fr: course sur route
  it: corsa podistica
  nl: stratenloop
  pl: bieg uliczny
  see: marathon, half marathon
  broader: running

cycle racing:
  de: Radsport, Radrennen
  en: cycle racing
  es: carrera ciclista
  fr: course cycliste
  it: gara ciclistica
  nl: wielrennen, wielerwedstrijd
  pl: kolarstwo
  broader: cycling

horse riding:
  bg: езда, конна езда
  cs: jezdectví, jízda na koni
  da: ridning, ride
  de: Reiten, Reitsport, Pferdesport
  el: ιππασία
  en: horse riding, equestrian, riding
  es: equitación, hípica
  et: ratsutamine, ratsutamise
  fi: ratsastus, ratsastuksen
  fr: équitation, équestre
  ga: marcaíocht, marcaíochta
  hr: jahanje, jahati
  hu: lovaglás, lovagolni
  it: equitazione
  lt: jojimas
  lv: jāšana
  nl: paardrijden, paardensport, ruitersport
  pl: jazda konna, jeździectwo
  pt: equitação
  ro: echitație, călărie
  sk: jazdectvo, jazda na koni
  sl: jahanje, jahati
  sv: ridning, rida
  see: riding school, horse, bridleway
  broader: sport

bridleway:
  de: Reitweg
  en: bridleway
  es: ruta ecuestre
  fr: itinéraire équestre
  it: ippovia
  nl: ruiterpad, ruiterroute, ruiterweg
  pl: szlak konny
  see: horse riding

rowing:
  de: Rudern
  en: rowing
  es: ?remo
  et: sõudmine
  fi: soutu
  fr: aviron
  hu: evezés
  it: canottaggio
  lt: irklavimas
  lv: airēšana
  nl: roeien
  pl: wioślarstwo
  pt: ?remo
  ro: canotaj, vâslit
  sl: veslanje
  see: water sports, sailing, canoeing, surfing, rafting, scuba diving
  broader: water sports

canoe route:
  de: Wasserwanderweg
  en: canoe route
  es: ruta en kayak
  fr: parcours canoë
  it: itinerario in canoa
  nl: kanoroute
  pl: szlak kajakowy
  see: canoeing

surfing:
  bg: сърф
  da: surfing
  de: Surfen
  el: σερφ
  en: surfing
  es: surf, surfing
  fi: surffaus
  fr: surf
  ga: surfáil
  hr: surfanje
  it: surf
  nl: surfen
  pl: surfing
  pt: surf
  ro: surf
  sv: surfa
  see: water sports, windsurfing, kitesurfing, sailing, canoeing, rafting, scuba diving, rowing
  broader: water sports

windsurfing:
  de: Windsurfen
  en: windsurfing
  es: windsurf
  fr: planche à voile
  it: windsurf
  lt: burlentė
  nl: windsurfen
  pl: windsurfing
  see: surfing, water sports
  broader: water sports

kitesurfing:
  de: Kitesurfen
  en: kitesurfing
  es: kitesurf
  fr: kitesurf
  it: kitesurf
  nl: kitesurfen
  pl: kitesurfing
  see: surfing
  broader: water sports

scuba diving:
  da: dykning
  de: Tauchen, Tauchsport
  el: καταδύσεις
  en: scuba diving, diving
  es: buceo, submarinismo
  fi: sukellus
  fr: plongée
  hr: ronjenje
  hu: búvárkodás
  it: immersioni, subacquea
  mt: għadis, diving
  nl: duiken, duiksport
  pl: nurkowanie
  pt: mergulho
  ro: scufundări
  see: water sports, sailing, canoeing, surfing, rafting, rowing
  broader: water sports

ice skating:
  de: Eislaufen, Schlittschuhlaufen
  en: ice skating
  es: patinaje sobre hielo
  et: uisutamine
  fr: patinage sur glace
  ga: scátáil, scátála
  hr: klizanje
  hu: korcsolyázás
  it: pattinaggio su ghiaccio
  lv: slidošana
  nl: schaatsen
  pl: łyżwiarstwo, łyżwy
  pt: patinagem no gelo
  sl: drsanje
  see: ice rink, winter sports, skiing, ski slope, snowboarding, ski resort, cross-country ski trail
  broader: winter sports

roller skating:
  bg: ролкови кънки
  cs: inline brusle
  da: rulleskøjter
  de: Inlineskaten, Rollschuh
  en: roller skating
  es: patinaje sobre ruedas
  et: rulluisutamine, rulluisud, rulluisutamise
  fr: roller
  hr: rolanje
  hu: görkorcsolya
  it: pattinaggio a rotelle
  lt: riedučiai
  lv: skrituļslidas
  nl: skeeleren, rolschaatsen
  pl: wrotkarstwo, ?rolki
  ro: patine cu rotile
  sl: rolanje
  sv: rullskridskor
  see: skate park, pump track
  broader: sport

ski resort:
  bg: ски курорт
  de: Skigebiet
  el: χιονοδρομικό κέντρο, χιονοδρομικό
  en: ski resort
  es: estación de esquí
  fr: station de ski, domaine skiable
  it: comprensorio sciistico, impianti sciistici
  nl: skigebied
  pl: ośrodek narciarski
  pt: estância de esqui
  see: winter sports, ski slope, skiing, snowboarding, ice rink, ice skating, cross-country ski trail
  broader: skiing

chairlift:
  de: Sessellift
  en: chairlift
  es: telesilla
  fr: télésiège
  hu: libegő
  it: seggiovia
  nl: stoeltjeslift
  pl: wyciąg krzesełkowy
  pt: telecadeira
  ro: telescaun
  see: ski lift, cable car, funicular
  broader: ski lift

football pitch:
  da: fodboldbane
  de: Fußballplatz, Fußballplätze, Fußballfeld
  en: football pitch, soccer field
  es: campo de fútbol
  fi: jalkapallokenttä
  fr: terrain de football
  hu: focipálya
  it: campo da calcio, campo di calcio
  nl: voetbalveld
  pl: boisko piłkarskie, boiska do piłki, boisko do piłki nożnej
  pt: campo de futebol
  sv: fotbollsplan
  see: sports ground, football, sports facility, stadium, sports hall, football club
  broader: sports ground

multi-use games area:
  de: Multifunktionsspielfeld, Kleinspielfeld
  en: multi-use games area
  es: pista polideportiva
  fr: city stade, terrain multisports
  it: campo polivalente
  nl: multisportveld, sportkooi
  pl: boisko wielofunkcyjne
  see: sports ground
  broader: sports ground

outdoor pool:
  de: Freibad, Freibäder, Sommerbad
  en: outdoor pool, lido
  es: piscina al aire libre, piscina de verano
  fr: piscine de plein air
  it: piscina scoperta
  nl: openluchtzwembad, buitenbad, buitenzwembad
  pl: basen odkryty
  see: swimming pool
  broader: swimming pool

water park:
  bg: аквапарк
  cs: aquapark
  de: Erlebnisbad, Spaßbad
  el: υδροπάρκο
  en: water park
  es: parque acuático
  fr: parc aquatique
  hr: vodeni park
  it: parco acquatico
  nl: subtropisch zwembad, waterpark
  pl: aquapark, park wodny
  pt: parque aquático
  ro: parc acvatic, aquapark
  sk: aquapark
  sl: vodni park
  see: swimming pool, amusement park, swimming, swimming lessons, circus, merry-go-round, ropes course
  broader: swimming pool

swimming lessons:
  bg: уроци по плуване
  da: svømmeundervisning
  de: Schwimmkurs, Schwimmunterricht
  en: swimming lessons
  es: cursos de natación, clases de natación
  fi: uimakoulu
  fr: cours de natation
  ga: ceachtanna snámha
  hr: škola plivanja
  hu: úszásoktatás
  it: corso di nuoto
  lv: peldētapmācība
  nl: zwemles
  pl: nauka pływania
  pt: aulas de natação
  ro: cursuri de înot
  sv: simskola
  see: swimming pool, swimming, water park
  broader: swimming

beach club:
  de: Beachclub, Strandclub
  en: beach club
  es: club de playa
  fr: club de plage
  it: stabilimento balneare
  nl: strandclub
  pl: klub plażowy
  see: bathing place, beach concession, beach bar, state land
  broader: bathing place
  see de: Strandbad

beach concession:
  de: Strandkonzession
  en: beach concession
  es: concesiones de playa
  fr: concession de plage
  it: concessioni demaniali marittime, concessioni balneari
  nl: strandconcessie
  pl: dzierżawa plaży
  see: beach club, beach bar

beach bar:
  de: Strandbar
  en: beach bar
  es: chiringuito
  fr: bar de plage
  it: bar sulla spiaggia
  nl: strandpaviljoen, strandtent
  pl: bar plażowy
  see: beach club, beach concession
  broader: bar

blue flag:
  de: Blaue Flagge
  en: blue flag
  es: bandera azul
  fr: pavillon bleu
  it: bandiera blu
  nl: blauwe vlag
  pl: błękitna flaga
  pt: bandeira azul
  see: bathing place, bathing water
  broader: eco-label

grandstand:
  de: Tribüne
  en: grandstand
  es: graderío
  fr: gradins, tribune
  it: tribuna, spalti
  nl: tribune
  pl: trybuna

athlete:
  bg: спортист
  cs: sportovec, sportovci
  de: Sportler, Athlet
  el: αθλητής
  en: athlete, sportsperson, athletes
  es: deportista, atleta
  et: sportlane, sportlased
  fi: urheilija
  fr: athlète, sportifs
  ga: lúthchleasaí
  hr: sportaš, sportašica
  hu: sportoló
  it: atleta, atleti
  lt: sportininkas
  lv: sportists
  mt: atleti
  nl: sporter, atleet
  pl: sportowiec, sportowcy, zawodnik
  pt: desportista
  sk: športovec, športovci
  sl: športnik
  sv: idrottare
  see: sport, sports coach

elite sport:
  de: Leistungssport, Spitzensport
  en: elite sport
  es: deporte de alto nivel, alto rendimiento
  fr: sport de haut niveau
  it: sport agonistico
  nl: topsport
  pl: sport wyczynowy
  broader: sport

sports participation:
  de: Sportverhalten, Sportbeteiligung
  en: sports participation
  es: práctica deportiva, hábitos deportivos
  fr: pratique sportive
  it: pratica sportiva
  nl: sportdeelname, sportparticipatie
  pl: uczestnictwo w sporcie
  see: sport
  broader: physical activity

sports licence:
  de: Spielerpass
  en: sports licence
  es: licencias deportivas, licencias federativas, federados
  fr: licence sportive, licenciés
  it: tesseramento sportivo
  nl: sportlicentie
  pl: licencja zawodnicza
  see: club members

sports funding:
  de: Sportförderung
  en: sports funding
  es: ayudas al deporte, subvenciones deportivas
  fr: subventions sportives
  it: contributi allo sport
  nl: sportsubsidie
  pl: dotacje na sport
  see: sports voucher
  broader: subsidy

sports voucher:
  de: Sportgutschein, Sportgutscheine
  en: sports voucher
  es: bono deporte
  fr: coupon sport
  it: voucher sport, dote sport
  nl: sportcheque
  pl: bon sportowy
  see: sports funding
  broader: sports funding

sports courses:
  de: Sportkurse, Sportangebot
  en: sports courses
  es: actividades deportivas
  fr: activités sportives
  it: corsi sportivi
  nl: sportaanbod, sportlessen
  pl: zajęcia sportowe
  see: sports club
  see es: escuelas deportivas

sports camp:
  de: Sportcamp
  en: sports camp
  es: campus deportivo
  fr: stage sportif
  it: camp sportivo
  nl: sportkamp
  pl: obóz sportowy
  see: holiday camp
  broader: holiday camp

championship:
  de: Meisterschaft
  en: championship
  es: campeonato
  fr: championnat
  it: campionato
  nl: kampioenschap
  pl: mistrzostwa
  see: sports results, sports competition, Olympic Games, tournament
  broader: sports competition

tournament:
  de: Turnier
  en: tournament
  es: torneo
  fr: tournoi
  it: torneo
  nl: toernooi
  pl: turniej
  see: sporting event, sports results, sports competition, Olympic Games, championship
  broader: sports competition

football fans:
  de: Fußballfans
  en: football fans, ?supporters
  es: aficionados, hinchas
  fr: ?supporters
  it: tifosi
  nl: voetbalsupporters
  pl: kibice

football club:
  da: fodboldklub
  de: Fußballverein
  en: football club
  es: club de fútbol
  et: jalgpalliklubi
  fi: jalkapalloseura
  fr: club de football
  it: società di calcio
  nl: voetbalclub, voetbalvereniging
  pl: klub piłkarski
  pt: clube de futebol
  sv: fotbollsklubb
  see: sports club, football, football pitch
  broader: sports club

clubhouse:
  de: Vereinsheim, Vereinshaus
  en: clubhouse
  es: sede de asociación
  fr: local associatif
  it: sede associativa
  nl: clubhuis, clublokaal
  pl: budynek klubowy

membership fee:
  de: Mitgliedsbeitrag, Mitgliedsbeiträge
  en: membership fee
  es: cuota de socio
  et: liikmemaks
  fr: cotisation d'adhésion
  hr: članarina
  it: quota associativa
  nl: lidgeld, contributie
  pl: składka członkowska
  see: subscription

youth organisation:
  de: Jugendorganisation, Jugendverband
  en: youth organisation
  es: asociación juvenil, asociaciones juveniles
  fr: association de jeunesse, mouvement de jeunesse
  it: associazione giovanile
  nl: jeugdvereniging, jeugdbeweging
  pl: organizacja młodzieżowa, organizacje młodzieżowe
  see: youth work

playground swing:
  bg: люлка
  cs: houpačky
  da: gynger
  de: Schaukel
  el: κούνιες
  en: playground swing, swings
  es: columpio, columpios
  et: kiiged
  fi: keinu
  fr: balançoire
  ga: luascáin
  hr: ljuljačka
  hu: hinta
  it: altalena
  lt: sūpynės
  lv: šūpoles
  nl: ?schommel
  pl: huśtawka, huśtawek
  pt: baloiços
  ro: leagăne
  sk: hojdačky
  sl: gugalnica
  sv: gungor
  see: play equipment, playground, playground slide
  broader: play equipment

playground slide:
  bg: пързалка за деца
  de: Rutsche
  el: τσουλήθρα
  en: playground slide
  es: tobogán, toboganes
  et: liumägi, liumäe
  fr: toboggan
  hr: tobogan
  it: scivolo
  lv: slidkalniņš
  nl: glijbaan
  pl: zjeżdżalnia
  pt: escorrega
  ro: tobogan
  sl: tobogan
  see: play equipment, playground, playground swing
  broader: play equipment

seesaw:
  de: Wippe
  en: seesaw
  es: balancín
  fr: jeu à bascule
  it: dondolo
  nl: wipwap, wiptoestel
  pl: huśtawka wagowa
  see: play equipment
  broader: play equipment

climbing frame:
  cs: prolézačky
  de: Klettergerüst
  en: climbing frame
  es: trepador
  fr: structure à grimper
  it: struttura per arrampicata
  nl: klimrek, klimtoestel
  pl: drabinki
  sk: preliezky
  see: play equipment, playground
  broader: play equipment

trampoline:
  de: Trampolin
  en: trampoline
  es: cama elástica
  fr: trampoline
  it: tappeto elastico
  nl: trampoline
  pl: trampolina

water playground:
  de: Wasserspielplatz
  en: water playground, splash pad
  es: juegos de agua
  fr: jeux d'eau
  it: giochi d'acqua
  nl: waterspeelplaats, waterspeeltuin
  pl: wodny plac zabaw
  see: playground
  broader: playground

adventure playground:
  de: Abenteuerspielplatz
  en: adventure playground
  es: parque de aventuras
  fr: terrain d'aventure
  it: parco giochi avventura
  nl: avonturenspeeltuin
  pl: przygodowy plac zabaw
  see: playground, nature playground
  broader: playground

nature playground:
  de: Naturspielplatz, Spielwald, Spielwälder
  en: nature playground
  es: parque de juegos natural
  fr: aire de jeux naturelle
  it: parco giochi naturale
  nl: natuurspeeltuin, speelbos, speelbossen
  pl: naturalny plac zabaw
  see: adventure playground
  broader: playground
  see es: bosque para jugar

indoor playground:
  de: Indoorspielplatz
  en: indoor playground
  es: parque de bolas
  fr: aire de jeux couverte
  it: area giochi al coperto
  nl: binnenspeeltuin
  pl: sala zabaw
  see: playground
  broader: playground

ropes course:
  cs: lanové centrum
  de: Kletterwald, Hochseilgarten
  en: ropes course
  es: parque de tirolinas
  fr: accrobranche
  it: parco avventura
  nl: klimbos, klimpark
  pl: park linowy
  sk: lanové centrum
  see: amusement park, circus, merry-go-round, water park

merry-go-round:
  bg: въртележка
  cs: kolotoč
  de: Karussell
  en: merry-go-round, carousel
  es: tiovivo, carrusel
  fr: carrousel, manège
  hr: vrtuljak
  it: giostra
  nl: draaimolen
  pl: karuzela
  pt: carrossel
  sk: kolotoč
  sl: vrtiljak
  see: funfair, amusement park, circus, ropes course, water park

casino:
  bg: казино
  cs: kasino
  da: kasino
  de: Spielbank, Kasino, Casino
  el: καζίνο
  en: casino
  es: casino
  et: kasiino
  fi: kasino
  fr: casino, casinos
  hr: casino
  hu: kaszinó
  it: casinò
  lt: kazino
  lv: kazino
  mt: kasinò
  nl: casino
  pl: kasyno
  pt: casino, cassino
  ro: cazinou, cazinouri
  sk: kasíno
  sl: igralnica, casino, kazino
  sv: kasino
  see: gambling, lottery, betting, slot machine
  broader: gambling

wildlife park:
  de: Wildpark, Wildgehege
  en: wildlife park
  es: parque de fauna
  fr: parc animalier
  it: parco faunistico
  nl: wildpark, hertenkamp
  pl: zagroda pokazowa
  see: zoo
  broader: zoo

recreation area:
  de: Erholungsgebiet, Naherholung, Naherholungsgebiet
  en: recreation area
  es: área recreativa
  fr: base de loisirs
  it: area ricreativa
  nl: recreatiegebied, recreatiedomein
  pl: teren rekreacyjny
  see: park

long-distance trail:
  de: Fernwanderweg
  en: long-distance trail
  es: sendero de gran recorrido
  fr: grande randonnée
  it: alta via
  nl: langeafstandswandelpad
  pl: szlak długodystansowy
  see: hiking
  broader: hiking

circular walk:
  de: Rundwanderweg, Rundweg
  en: circular walk
  es: ruta circular
  fr: boucle de randonnée
  it: percorso ad anello
  nl: rondwandeling, wandellus
  pl: pętla spacerowa
  see: hiking
  broader: hiking

tourist route:
  de: Ferienstraße, Themenroute
  en: tourist route
  es: ruta turística, itinerario turístico
  fr: circuit touristique, itinéraire touristique
  it: itinerario turistico
  nl: toeristische route
  pl: trasa turystyczna
  see: hiking

city walk:
  de: Stadtrundgang, Stadtspaziergang
  en: city walk
  es: paseo urbano
  fr: balade urbaine
  it: itinerario urbano
  nl: stadswandeling
  pl: spacer miejski
  see: guided tour
  broader: guided tour

tour guide:
  bg: екскурзовод, туристически гид
  da: turistguide
  de: Gästeführer, Stadtführer, Fremdenführer
  el: ξεναγός
  en: tour guide
  es: guía turístico, guías de turismo
  et: giid, giidid
  fi: matkaopas
  fr: guide-conférencier, guide touristique
  ga: treoraí turas
  hr: turistički vodič
  hu: idegenvezető
  it: guida turistica, accompagnatore turistico
  lt: gidas
  lv: gids
  mt: gwida turistika, gwidi turistiċi
  nl: stadsgids, toeristische gids
  pl: przewodnik turystyczny
  pt: guia turístico
  ro: ghid turistic, ghizi turistici
  sk: turistický sprievodca
  sl: turistični vodnik
  sv: turistguide
  see: guided tour, audio guide

non-hotel accommodation:
  de: Parahotellerie
  en: non-hotel accommodation
  es: alojamientos extrahoteleros
  fr: parahôtellerie
  it: extralberghiere, extralberghieri, extra alberghiere
  nl: niet-hotelaccommodatie
  pl: obiekty pozahotelowe
  see: lodging, holiday home, guest house
  broader: lodging

rural tourism:
  bg: селски туризъм
  cs: venkovská turistika
  de: Landtourismus
  en: rural tourism
  es: turismo rural
  fi: maaseutumatkailu
  fr: tourisme rural
  ga: turasóireacht tuaithe
  hr: seoski turizam
  hu: falusi turizmus
  it: turismo rurale
  lv: lauku tūrisms
  nl: ?plattelandstoerisme
  pl: turystyka wiejska
  pt: turismo rural
  ro: turism rural
  sk: vidiecky turizmus
  sv: landsbygdsturism
  see: holiday home, agritourism, educational farm
  broader: tourism

hotel occupancy:
  de: Bettenauslastung, Hotelauslastung
  en: hotel occupancy
  es: ocupación hotelera
  fr: taux d'occupation hôtelier
  it: occupazione alberghiera
  nl: bezettingsgraad hotels, hotelbezetting
  pl: obłożenie hoteli
  pt: taxa de ocupação hoteleira, ocupação hoteleira
  ro: grad de ocupare hoteluri
  sv: beläggningsgrad
  see: overnight stays, tourist arrivals

hotel rooms:
  da: hotelværelse
  de: Hotelzimmer
  en: hotel rooms
  es: habitaciones de hotel
  fi: hotellihuone
  fr: chambres d'hôtel
  it: camere d'albergo
  nl: hotelkamers
  pl: pokoje hotelowe
  sv: hotellrum
  see: hotel beds, hotel, lodging, hostel, guest house, youth hostel
  broader: hotel

hotel rating:
  de: Hotelsterne, Hotelklassifizierung
  en: hotel rating, hotel stars
  es: categoría hotelera
  fr: classement hôtelier
  it: classificazione alberghiera
  nl: hotelsterren
  pl: kategoria hotelu
  see: hotel

guests:
  de: Gäste
  en: guests
  es: huéspedes
  fr: ?hôtes
  it: ospiti
  nl: gasten
  pl: goście
  pt: hóspedes
  see: tourist arrivals

domestic tourism:
  de: Inlandstourismus, inländische Gäste
  en: domestic tourism
  es: turismo interno, turismo nacional
  fr: tourisme interne
  it: turismo domestico
  nl: binnenlands toerisme
  pl: turystyka krajowa
  see: tourist arrivals
  broader: tourism

outbound tourism:
  de: Auslandsreisen
  en: outbound tourism, trips abroad
  es: turismo emisor
  fr: voyages à l'étranger
  it: viaggi all'estero
  nl: buitenlandse vakanties
  pl: turystyka wyjazdowa
  see: tourism
  broader: tourism

day visitors:
  de: Tagesgäste, Tagestourismus
  en: day visitors
  es: excursionistas
  fr: excursionnistes
  it: visitatori giornalieri
  nl: dagtoerisme, dagbezoekers
  pl: odwiedzający jednodniowi
  see: excursion

tourist destination:
  da: turistmål
  de: Reiseziel, Urlaubsziel
  en: tourist destination
  es: destino turístico
  fr: destination touristique
  it: destinazione turistica, località turistica
  nl: vakantiebestemming, reisbestemming
  pl: miejscowość turystyczna
  see: sights

high season:
  de: Hochsaison, Hauptsaison
  en: high season
  es: temporada alta
  fr: haute saison
  it: alta stagione
  nl: hoogseizoen
  pl: szczyt sezonu

cultural tourism:
  de: Kulturtourismus
  en: cultural tourism
  es: turismo cultural
  fr: tourisme culturel
  it: turismo culturale
  nl: cultuurtoerisme
  pl: turystyka kulturowa
  see: tourism
  broader: tourism

active tourism:
  de: Aktivurlaub, Aktivtourismus
  en: active tourism
  es: turismo activo
  fr: tourisme actif
  it: turismo attivo
  nl: actieve vakantie
  pl: turystyka aktywna
  see: tourism
  broader: tourism

overtourism:
  de: Übertourismus
  en: overtourism
  es: masificación turística
  fr: surtourisme
  it: sovraffollamento turistico
  nl: overtoerisme
  pl: nadmierna turystyka
  see: mass tourism
  broader: tourism

mass tourism:
  de: Massentourismus
  en: mass tourism
  es: turismo de masas
  fr: tourisme de masse
  it: turismo di massa
  nl: massatoerisme
  pl: turystyka masowa
  see: overtourism
  broader: tourism

tourism promotion:
  de: Tourismusmarketing, Tourismusförderung
  en: tourism promotion
  es: promoción turística
  fr: promotion touristique
  it: promozione turistica
  nl: toeristische promotie
  pl: promocja turystyki
  see: tourism, city marketing
  broader: marketing

city marketing:
  de: Stadtmarketing
  en: city marketing
  es: marketing urbano
  fr: marketing territorial
  it: marketing territoriale
  nl: citymarketing
  pl: marketing miejski
  see: tourism promotion
  broader: marketing

amateur:
  de: Amateur
  en: amateur
  es: amateur
  fr: amateur
  it: amatoriale, dilettantistico
  nl: amateur
  pl: amatorski
  general: true

child-friendly:
  de: kinderfreundlich, familienfreundlich
  en: child-friendly, family-friendly
  es: para familias
  fr: adapté aux enfants
  it: a misura di bambino
  nl: kindvriendelijk
  pl: przyjazny dzieciom
  general: true

furnished:
  de: möbliert
  en: furnished
  es: amueblado
  fr: meublé
  it: arredato
  nl: gemeubileerd
  pl: umeblowany
  general: true

for sale:
  de: zu verkaufen
  en: for sale
  es: en venta
  fr: à vendre
  it: in vendita
  nl: te koop
  pl: na sprzedaż
  see: to sell
  general: true

affordable:
  de: bezahlbar, leistbar
  en: affordable
  es: asequible
  fr: abordable
  it: a prezzi accessibili
  nl: betaalbaar
  pl: przystępny cenowo
  see: cheap
  general: true

under construction:
  de: im Bau
  en: under construction
  es: en construcción
  fr: en construction
  it: in costruzione
  nl: in aanbouw
  pl: w budowie
  general: true

ceiling:
  de: Zimmerdecke
  en: ceiling
  es: ?techo
  fr: ?plafond
  it: soffitto
  nl: ?plafond
  pl: sufit

flooring:
  de: Fußboden, Bodenbelag
  en: flooring
  es: solado
  fr: revêtement de sol
  it: pavimento
  nl: vloer
  pl: podłoga

roof terrace:
  de: Dachterrasse
  en: roof terrace
  es: terraza en azotea
  fr: terrasse sur toit
  it: terrazzo
  nl: dakterras
  pl: taras na dachu
  see: balcony

front garden:
  de: Vorgarten, Vorgärten
  en: front garden
  es: jardín delantero
  fr: jardin de devant
  it: giardino anteriore
  nl: voortuin
  pl: przedogródek
  see: garden
  see nl: geveltuin
  broader: garden

roof tile:
  bg: керемиди
  da: tagsten
  de: Dachziegel
  en: roof tile
  es: teja
  fr: ?tuile, ?tuiles
  it: tegola, tegole
  nl: dakpan
  pl: dachówka
  ro: țiglă
  see: roof, facade, window, door, roofer
  broader: building material

thatched roof:
  de: Reetdach
  en: thatched roof
  es: tejado de paja
  fr: toit de chaume
  it: tetto di paglia
  nl: rieten dak
  pl: strzecha
  see: roof
  broader: roof

roof area:
  de: Dachfläche
  en: roof area
  es: superficie de cubierta
  fr: surface de toiture
  it: superficie del tetto
  nl: dakoppervlak, dakvlak
  pl: powierzchnia dachu
  see: roof

dome:
  de: Kuppel
  en: dome
  es: cúpula
  fr: coupole
  it: cupola
  nl: ?koepel
  pl: kopuła

arcade:
  de: Arkaden, Laubengang
  en: arcade, portico
  es: soportales
  fr: arcades
  it: portici
  nl: zuilengalerij
  pl: podcienia

pavilion:
  de: Pavillon
  en: pavilion
  es: ?pabellón
  fr: ?pavillon
  it: padiglione
  nl: paviljoen
  pl: pawilon
  broader: building

timber building:
  cs: dřevostavba, dřevostaveb
  de: Holzbau, Holzhaus
  en: timber building
  es: construcción en madera
  fr: construction bois
  it: edifici in legno
  lv: koka mājas
  nl: houtbouw
  pl: budownictwo drewniane, architektura drewniana
  see: prefabricated building
  broader: building

passive house:
  cs: pasivní dům
  de: Passivhaus
  el: παθητικό κτίριο
  en: passive house
  es: casa pasiva
  et: passiivmaja
  fi: passiivitalo
  fr: maison passive, bâtiment passif
  ga: teach éighníomhach
  hr: pasivna kuća
  hu: passzívház
  it: casa passiva
  lt: pasyvus namas
  lv: pasīvā māja
  nl: passiefhuis, passiefhuizen
  pl: dom pasywny
  pt: casa passiva
  ro: casă pasivă
  sk: pasívny dom
  sl: pasivna hiša
  sv: passivhus
  see: low-energy house, building energy, zero-energy building
  broader: low-energy house

low-energy house:
  de: Niedrigenergiehaus
  en: low-energy house
  es: casa de bajo consumo
  fr: maison basse consommation
  it: casa a basso consumo
  nl: lage-energiewoning
  pl: dom energooszczędny, budynek energooszczędny
  see: passive house, building energy
  broader: sustainable building

tiny house:
  de: Minihaus, Tiny House
  en: tiny house
  es: minicasa
  fr: tiny house
  it: minicasa
  nl: tiny house
  pl: mikrodom
  broader: house

self-build:
  de: Selbstbau
  en: self-build
  es: autoconstrucción
  fr: autoconstruction
  it: autocostruzione
  nl: zelfbouw
  pl: budownictwo indywidualne
  see de: Baugemeinschaft

building extension:
  de: Gebäudeerweiterung
  en: building extension
  es: ampliación de edificio
  fr: extension de bâtiment
  it: ampliamento edilizio
  nl: bijbouwen
  pl: rozbudowa budynku
  see: upward extension

upward extension:
  de: Aufstockung
  en: upward extension
  es: remonta de edificios
  fr: surélévation
  it: sopraelevazione
  nl: optoppen
  pl: nadbudowa
  see: building extension
  broader: building extension

industrial building:
  de: Industriegebäude, Industriebau
  en: industrial building, industrial unit
  es: nave industrial, naves
  fr: bâtiment industriel
  it: capannone
  nl: bedrijfsgebouw
  pl: budynek przemysłowy
  pt: pavilhão industrial
  ro: hală industrială
  see: non-residential building, industrial estate, brownfield
  broader: building

floor space:
  de: Nutzfläche, Geschossfläche
  en: floor space, floor area
  es: superficie construida
  fr: surface de plancher
  it: superficie utile
  nl: vloeroppervlakte, gebruiksoppervlakte
  pl: powierzchnia całkowita budynku
  see: living space

plot size:
  de: Grundstücksgröße, Grundstücksfläche
  en: plot size
  es: superficie de parcela
  fr: surface de parcelle
  it: superficie del lotto
  nl: perceeloppervlakte, kavelgrootte
  pl: powierzchnia działki
  see: land parcel

property boundary:
  de: Grundstücksgrenze, Flurstücksgrenze
  en: property boundary
  es: lindero, linde
  fi: kiinteistöraja, tontin rajat, kiinteistön rajat
  fr: limite de propriété
  hu: telekhatár
  it: confine di proprietà
  nl: perceelgrens, erfgrens
  pl: granice działek, granice działki
  sv: fastighetsgräns, fastighetsgränser
  see: land parcel
  broader: boundary

building volume:
  de: Bauvolumen, umbauter Raum
  en: building volume
  es: volumen edificado
  fr: volume bâti
  it: volumetria, cubatura
  nl: bouwvolume
  pl: kubatura

building register:
  da: BBR, bygningsregister, bygningsregistre
  de: Gebäuderegister
  en: building register
  es: censo de edificios
  et: ehitisregister
  fi: rakennusrekisteri
  fr: référentiel des bâtiments
  it: catasto fabbricati
  nl: gebouwenregister
  pl: ewidencja budynków
  sl: kataster stavb
  see: building footprint, building
  broader: public register

housing census:
  de: Wohnungszählung, Gebäudezählung
  en: housing census
  es: censo de viviendas
  fr: recensement des logements
  it: censimento delle abitazioni
  nl: woningtelling
  pl: spis mieszkań
  see: housing stock
  broader: census

housing policy:
  bg: жилищна политика
  cs: bytová politika
  da: boligpolitik
  de: Wohnungspolitik
  en: housing policy
  es: política de vivienda, plan de vivienda
  fr: politique du logement, programme local de l'habitat
  it: politiche abitative
  nl: woonbeleid, woonvisie
  pl: polityka mieszkaniowa
  sk: bytová politika
  sl: stanovanjska politika
  see: housing, housing market, housing shortage, house building, place of residence

housing demand:
  de: Wohnungsbedarf, Wohnungsnachfrage
  en: housing demand
  es: demanda de vivienda
  fr: besoins en logement
  it: fabbisogno abitativo
  nl: woningbehoefte, woonbehoefte
  pl: potrzeby mieszkaniowe
  see: housing shortage

housing association:
  da: boligselskab
  de: Wohnungsunternehmen, Wohnungsbaugesellschaft
  en: housing association, housing company
  es: empresa municipal de vivienda
  fr: bailleur social, organisme HLM
  it: azienda casa, IACP
  nl: woningcorporatie, huisvestingsmaatschappij, woonmaatschappij, woningcorporaties
  pl: towarzystwo budownictwa społecznego
  sv: kommunalt bostadsbolag
  see: social housing

temporary housing:
  de: Übergangswohnung, Notwohnung
  en: temporary housing
  es: alojamiento temporal
  fr: logement temporaire
  it: alloggio temporaneo
  nl: noodwoning, flexwoning
  pl: pomieszczenie tymczasowe
  broader: housing

accessible housing:
  de: barrierefreie Wohnung
  en: accessible housing
  es: vivienda adaptada
  fr: logement adapté
  it: alloggio accessibile
  nl: aangepaste woning
  pl: mieszkanie bez barier
  broader: housing

subletting:
  de: Untermiete
  en: subletting
  es: subarriendo
  fr: sous-location
  it: subaffitto
  nl: onderhuur
  pl: podnajem

first-time buyer:
  de: Ersterwerber
  en: first-time buyer
  es: primera vivienda
  fr: primo-accédant
  it: prima casa
  nl: koopstarter
  pl: pierwsze mieszkanie

asking price:
  de: Angebotspreis
  en: asking price
  es: precio de oferta
  fr: prix affiché
  it: prezzo richiesto
  nl: vraagprijs
  pl: cena ofertowa
  see: property price
  broader: property price

property listing:
  bg: имоти за продажба
  de: Immobilienanzeige, Wohnungsangebot
  en: property listing, property for sale
  es: anuncios inmobiliarios, pisos en venta
  fr: annonces immobilières
  it: annunci immobiliari
  nl: woningaanbod
  pl: oferty nieruchomości
  pt: casas à venda
  ro: anunțuri imobiliare
  see: real estate
  broader: real estate

commercial property:
  de: Gewerbeimmobilie
  en: commercial property
  es: inmuebles comerciales
  fr: immobilier d'entreprise
  it: immobili commerciali
  nl: commercieel vastgoed
  pl: nieruchomości komercyjne
  see: commercial premises
  broader: real estate

land sale:
  de: Grundstücksverkäufe, Grundstücksverkauf
  en: land sale
  es: venta de suelo, venta de parcelas
  fr: vente de terrains
  it: vendita terreni
  nl: gronduitgifte, grondverkoop
  pl: sprzedaż gruntów, sprzedaż działek
  see: property sales, property auction, land for sale
  broader: property sales

state land:
  de: Staatsland
  en: state land
  es: ?dominio público
  fr: domaine public
  it: demanio, demaniale, demanio marittimo
  nl: staatsgrond
  pl: grunty Skarbu Państwa
  see: beach club
  broader: public property

usufruct:
  de: Nießbrauch
  en: usufruct
  es: usufructo
  fr: usufruit
  it: usufrutto
  nl: vruchtgebruik
  pl: prawo użytkowania

title deed:
  da: skøde
  de: Eigentumsurkunde
  en: title deed, land title
  es: escritura de propiedad
  fr: titre de propriété
  it: atto di proprietà, rogito
  nl: eigendomsakte
  pl: akt własności
  ro: titlu de proprietate, acte de proprietate, titluri de proprietate
  see: land registry, ownership, land ownership, owner

site plan:
  de: Lageplan
  en: site plan
  es: plano de situación
  fr: plan de situation
  it: planimetria generale
  nl: situatietekening, inplantingsplan
  pl: plan sytuacyjny

field name:
  de: Flurname, Flurnamen
  en: field name
  es: microtoponimia
  fr: microtoponymie, lieux-dits
  it: microtoponimi
  nl: veldnaam
  pl: nazwy terenowe
  see: place name
  broader: place name

district boundary:
  de: Stadtteilgrenze, Bezirksgrenze, Ortsteilgrenze
  en: district boundary
  es: límites de barrios, límites de distritos
  fr: limites des quartiers
  it: confini dei quartieri
  nl: wijkgrens, buurtgrens, wijkindeling, buurtgrenzen, districtsgrens
  pl: granice dzielnic, granice osiedli
  see: city district, administrative boundary
  broader: administrative boundary

village renewal:
  de: Dorferneuerung, Dorfentwicklung
  en: village renewal
  es: renovación de pueblos
  fr: revitalisation des bourgs
  it: rigenerazione dei borghi
  nl: dorpsvernieuwing
  pl: odnowa wsi
  see: rural development
  broader: rural development

abandoned village:
  de: Wüstung
  en: abandoned village
  es: pueblo abandonado
  fr: village abandonné
  it: borgo abbandonato
  nl: verdwenen dorp
  pl: opuszczona wieś

garden city:
  de: Gartenstadt
  en: garden city
  es: ciudad jardín
  fr: cité-jardin
  it: città giardino
  nl: tuinstad, tuindorp
  pl: miasto ogród

eco-district:
  de: Ökosiedlung
  en: eco-district
  es: ecobarrio
  fr: écoquartier, éco-quartier
  it: ecoquartiere
  nl: ecowijk
  pl: ekoosiedle
  see: urban regeneration, densification

urban design:
  de: Stadtgestaltung
  en: urban design
  es: diseño urbano
  fr: design urbain
  it: progettazione urbana
  nl: stadsontwerp
  pl: projektowanie urbanistyczne
  see: urban planning
  broader: urban planning

architecture competition:
  de: Architekturwettbewerb
  en: architecture competition
  es: concurso de arquitectura
  fr: concours d'architecture
  it: concorso di progettazione
  nl: architectuurwedstrijd
  pl: konkurs architektoniczny
  broader: contest

architectural style:
  de: Baustil
  en: architectural style
  es: estilo arquitectónico
  fr: style architectural
  it: stile architettonico
  nl: bouwstijl
  pl: styl architektoniczny

vernacular architecture:
  de: ländliche Baukultur
  en: vernacular architecture
  es: arquitectura popular, arquitectura tradicional
  fr: architecture vernaculaire
  it: architettura rurale
  nl: landelijke bouwkunst
  pl: budownictwo ludowe
  broader: architecture

line of sight:
  de: Sichtachse
  en: line of sight, view corridor
  es: cuenca visual
  fr: cône de vue
  it: cono visuale
  nl: zichtlijn
  pl: oś widokowa

cultural landscape:
  de: Kulturlandschaft
  en: cultural landscape
  es: paisaje cultural
  fr: paysage culturel
  it: paesaggio culturale
  nl: cultuurlandschap, cultuurhistorisch landschap
  pl: krajobraz kulturowy
  sv: kulturlandskap
  see: landscape
  broader: landscape

local amenities:
  de: Nahversorgung
  en: local amenities
  es: equipamientos de proximidad
  fr: équipements de proximité
  it: servizi di prossimità
  nl: buurtvoorzieningen, basisvoorzieningen
  pl: usługi lokalne

dovecote:
  de: Taubenhaus
  en: dovecote
  es: palomar
  fr: pigeonnier
  it: colombaia
  nl: duiventil
  pl: gołębnik

dry stone wall:
  de: Trockenmauer
  en: dry stone wall
  es: piedra seca
  fr: pierre sèche
  it: muretti a secco
  nl: stapelmuur
  pl: suchy mur

lime kiln:
  de: Kalkofen
  en: lime kiln
  es: horno de cal
  fr: four à chaux
  it: fornace da calce
  nl: kalkoven
  pl: wapiennik

watchtower:
  de: Wachturm, Wartturm
  en: watchtower
  es: atalaya, torre vigía
  fr: tour de garde
  it: torre di avvistamento
  nl: wachttoren
  pl: wieża strażnicza
  broader: fortification

citadel:
  de: Zitadelle
  en: citadel
  es: ciudadela, alcazaba
  fr: citadelle
  it: cittadella
  nl: citadel
  pl: cytadela
  see: castle
  broader: fortress

obelisk:
  de: Obelisk
  en: obelisk
  es: obelisco
  fr: obélisque
  it: obelisco
  nl: obelisk
  pl: obelisk
  broader: monument

triumphal arch:
  de: Triumphbogen
  en: triumphal arch
  es: arco de triunfo
  fr: arc de triomphe
  it: arco di trionfo
  nl: triomfboog
  pl: łuk triumfalny
  broader: monument

crypt:
  de: Krypta, Gruft
  en: crypt
  es: cripta
  fr: crypte
  it: cripta
  nl: crypte, grafkelder
  pl: krypta

cloister:
  de: Kreuzgang
  en: cloister
  es: ?claustro
  fr: cloître
  it: chiostro
  nl: kloostergang
  pl: krużganek
  see: monastery

catacombs:
  de: Katakomben
  en: catacombs
  es: catacumbas
  fr: catacombes
  it: catacombe
  nl: catacomben
  pl: katakumby

Roman road:
  de: Römerstraße
  en: Roman road
  es: calzada romana
  fr: voie romaine
  it: strada romana
  nl: heerbaan, Romeinse weg
  pl: droga rzymska

Jewish cemetery:
  de: jüdischer Friedhof
  en: Jewish cemetery
  es: cementerio judío
  fr: cimetière juif
  it: cimitero ebraico
  nl: joodse begraafplaats
  pl: cmentarz żydowski, kirkut
  see: cemetery
  broader: cemetery

maritime heritage:
  de: maritimes Erbe
  en: maritime heritage
  es: patrimonio marítimo
  fr: patrimoine maritime
  it: patrimonio marittimo
  nl: varend erfgoed, maritiem erfgoed
  pl: dziedzictwo morskie
  broader: cultural heritage

religious heritage:
  de: Sakralbau, Sakralbauten
  en: religious heritage
  es: patrimonio religioso
  fr: patrimoine religieux
  it: beni ecclesiastici
  nl: religieus erfgoed
  pl: zabytki sakralne, obiekty sakralne
  see: church
  broader: cultural heritage

sacred art:
  de: sakrale Kunst
  en: sacred art
  es: arte sacro
  fr: art sacré
  it: arte sacra
  nl: religieuze kunst
  pl: sztuka sakralna
  broader: art

looted art:
  de: Raubkunst
  en: looted art
  es: arte expoliado
  fr: biens spoliés
  it: opere trafugate
  nl: roofkunst
  pl: straty wojenne
  broader: art

prisoner of war:
  de: Kriegsgefangene
  en: prisoner of war
  es: prisioneros de guerra
  fr: prisonniers de guerre
  it: prigionieri di guerra
  nl: krijgsgevangenen
  pl: jeńcy wojenni

resistance fighter:
  de: Widerstandskämpfer
  en: resistance fighter
  es: resistentes
  fr: résistants
  it: partigiani
  nl: verzetsstrijder
  pl: ruch oporu

air raid:
  de: Luftangriff, Bombardierung
  en: air raid
  es: bombardeo
  fr: bombardement
  it: bombardamento
  nl: bombardement
  pl: bombardowanie

Cold War:
  de: Kalter Krieg
  en: Cold War
  es: guerra fría
  fr: guerre froide
  it: guerra fredda
  nl: Koude Oorlog
  pl: zimna wojna
  broader: history

Berlin Wall:
  de: Berliner Mauer
  en: Berlin Wall
  es: muro de Berlín
  fr: mur de Berlin
  it: muro di Berlino
  nl: Berlijnse Muur
  pl: mur berliński

dictatorship:
  de: Diktatur
  en: dictatorship
  es: dictadura
  fr: dictature
  it: dittatura
  nl: dictatuur
  pl: dyktatura

nobility:
  de: Adel
  en: nobility
  es: nobleza
  fr: noblesse
  it: nobiltà
  nl: adel
  pl: szlachta

guild:
  de: Zunft, Zünfte
  en: guild
  es: gremio
  fr: guilde
  it: corporazioni
  nl: gilde
  pl: ?cech

confraternity:
  de: Bruderschaft
  en: confraternity
  es: cofradía, hermandad
  fr: confrérie
  it: confraternita
  nl: broederschap
  pl: bractwo

parchment:
  de: Pergament
  en: parchment
  es: pergamino
  fr: parchemin
  it: pergamena
  nl: perkament
  pl: pergamin
  see: manuscript

diary:
  de: Tagebuch, Tagebücher
  en: diary
  es: diario personal
  fr: journal intime
  it: ?diario
  nl: dagboek
  pl: pamiętnik

legend:
  de: ?Sagen
  en: legend
  es: ?leyenda
  fr: ?légende
  it: ?leggenda
  nl: volksverhaal
  pl: podania ludowe
  see: myth

myth:
  de: Mythos
  en: myth
  es: mito
  fr: mythe
  it: mito
  nl: mythe
  pl: mit
  see: legend

proverb:
  de: Sprichwort
  en: proverb
  es: refrán
  fr: proverbe
  it: proverbio
  nl: spreekwoord
  pl: przysłowie

caricature:
  de: Karikatur
  en: caricature
  es: caricatura
  fr: caricature
  it: caricatura
  nl: spotprent
  pl: karykatura

watercolour:
  de: Aquarell
  en: watercolour
  es: acuarela
  fr: aquarelle
  it: acquerello
  nl: aquarel
  pl: akwarela
  see: painting
  broader: painting

fine art painter:
  cs: malíř
  de: Kunstmaler
  el: ζωγράφος
  en: fine art painter, painter
  es: pintores
  fr: artiste peintre
  hr: slikar
  hu: festő
  it: pittore
  lv: gleznotājs
  nl: kunstschilder
  pl: artysta malarz
  sk: maliar
  sl: slikar
  see: artist, art, painting
  broader: artist

sculptor:
  bg: скулптор
  cs: sochař
  de: Bildhauer
  en: sculptor
  es: escultor
  fr: sculpteur
  hr: kipar
  hu: szobrász
  it: scultore
  nl: beeldhouwer
  pl: rzeźbiarz
  sk: sochár
  sl: kipar
  see: sculpture, public art, mural, street art
  broader: artist

visual arts:
  de: bildende Kunst
  en: visual arts
  es: artes plásticas, artes visuales
  fr: arts plastiques, arts visuels
  it: arti visive
  nl: beeldende kunst
  pl: sztuki plastyczne, sztuki wizualne
  see: art
  broader: art

decorative arts:
  de: Kunstgewerbe
  en: decorative arts
  es: artes decorativas
  fr: arts décoratifs
  it: arti decorative
  nl: toegepaste kunst
  pl: sztuka użytkowa
  see: handicrafts
  broader: art

lacemaking:
  de: Klöppeln
  en: lacemaking
  es: encaje de bolillos
  fr: dentelle
  it: merletto
  nl: kantklossen
  pl: koronkarstwo

embroidery:
  de: Stickerei
  en: embroidery
  es: bordado
  fr: broderie
  it: ricamo
  nl: borduurwerk
  pl: haft

porcelain:
  bg: порцелан
  da: porcelæn
  de: Porzellan
  en: porcelain
  es: porcelana
  fi: posliini
  fr: porcelaine
  hu: porcelán
  it: porcellana
  nl: porselein
  pl: porcelana
  sv: porslin
  see: glass, ceramics, glazier

museum object:
  de: Exponat, Museumsobjekt
  en: museum object
  es: piezas de museo
  fr: objets de musée
  it: oggetti museali
  nl: museumstuk, museumobject
  pl: eksponat, muzealia
  see: museum
  broader: museum collection

museum night:
  de: Museumsnacht
  en: museum night
  es: noche de los museos
  fr: nuit des musées
  it: notte dei musei
  nl: museumnacht
  pl: noc muzeów
  broader: cultural event

science museum:
  de: Wissenschaftsmuseum
  en: science museum
  es: museo de la ciencia
  fr: musée des sciences
  it: museo della scienza
  nl: wetenschapsmuseum
  pl: centrum nauki
  see: museum, technology museum
  broader: museum

technology museum:
  de: Technikmuseum
  en: technology museum
  es: museo de la técnica
  fr: musée des techniques
  it: museo della tecnica
  nl: techniekmuseum
  pl: muzeum techniki
  see: science museum
  broader: museum

archaeological museum:
  de: archäologisches Museum
  en: archaeological museum
  es: museo arqueológico
  fr: musée archéologique
  it: museo archeologico
  nl: archeologisch museum
  pl: muzeum archeologiczne
  see: museum
  broader: museum

interpretation centre:
  de: Besucherzentrum
  en: interpretation centre
  es: centro de interpretación, centro de visitantes
  fr: centre d'interprétation
  it: centro visite
  nl: bezoekerscentrum
  pl: centrum dla zwiedzających

audio guide:
  bg: аудиогид
  de: Audioguide
  en: audio guide
  es: audioguía
  fr: audioguide
  it: audioguida
  lt: audiogidas
  lv: audiogids
  nl: audiotour, audiogids
  pl: audioprzewodnik
  pt: audioguia
  ro: audioghid
  see: guided tour, tour guide

virtual tour:
  bg: виртуална разходка
  cs: virtuální prohlídka, virtuálních prohlídek
  de: virtueller Rundgang
  en: virtual tour
  es: visita virtual
  fr: visite virtuelle
  hr: virtualna šetnja
  it: visita virtuale
  nl: virtuele rondleiding
  pl: wirtualny spacer
  sk: virtuálna prehliadka, virtuálnych prehliadok
  sl: navidezni sprehod
  see: virtual reality, metaverse, VR headset

artist residency:
  de: Künstlerresidenz
  en: artist residency
  es: residencia artística
  fr: résidence d'artiste
  it: residenza artistica
  nl: kunstenaarsresidentie
  pl: rezydencja artystyczna

capital of culture:
  de: Kulturhauptstadt
  en: capital of culture
  es: capital cultural
  fr: capitale de la culture
  it: capitale della cultura
  nl: culturele hoofdstad
  pl: stolica kultury

cultural policy:
  de: Kulturpolitik
  en: cultural policy
  es: política cultural
  fr: politique culturelle
  it: politiche culturali
  nl: cultuurbeleid
  pl: polityka kulturalna
  see: culture

amateur arts:
  de: Laienkunst
  en: amateur arts
  es: arte aficionado
  fr: pratiques amateurs
  it: arte amatoriale
  nl: amateurkunst
  pl: amatorski ruch artystyczny
  see: amateur theatre

amateur theatre:
  de: Amateurtheater
  en: amateur theatre
  es: teatro aficionado
  fr: théâtre amateur
  it: teatro amatoriale
  nl: amateurtoneel
  pl: teatr amatorski
  see: amateur arts
  broader: theatre

opera house:
  de: Opernhaus
  en: opera house
  es: teatro de ópera
  fr: maison d'opéra
  hu: operaház
  it: teatro lirico
  nl: operahuis, operagebouw
  pl: teatr operowy
  see: opera, dance
  broader: theatre

open-air theatre:
  de: Freilichtbühne
  en: open-air theatre
  es: teatro al aire libre
  fr: théâtre de verdure
  it: teatro all'aperto
  nl: openluchttheater
  pl: scena plenerowa
  see: theatre
  broader: theatre

street theatre:
  de: Straßentheater
  en: street theatre
  es: teatro de calle
  fr: arts de la rue
  it: teatro di strada
  nl: straattheater
  pl: teatr uliczny
  see: busker
  broader: theatre

music venue:
  de: Musikclub, Musikspielstätte
  en: music venue
  es: sala de música en vivo
  fr: scène de musiques actuelles
  it: live club
  nl: poppodium, muziekclub
  pl: klub muzyczny
  see: concert hall
  broader: event venue

recording studio:
  de: Tonstudio
  en: recording studio
  es: estudio de grabación
  fr: studio d'enregistrement
  it: studio di registrazione
  nl: opnamestudio
  pl: studio nagrań

vinyl record:
  de: Schallplatte
  en: vinyl record
  es: disco de vinilo
  fr: disque vinyle
  it: disco in vinile
  nl: grammofoonplaat
  pl: płyta winylowa

piano:
  de: Klavier
  en: piano
  es: piano
  fr: piano
  it: pianoforte
  nl: piano
  pl: fortepian, pianino
  broader: musical instrument

guitar:
  de: Gitarre
  en: guitar
  es: guitarra
  fr: guitare
  it: chitarra
  nl: gitaar
  pl: gitara
  broader: musical instrument

violin:
  de: Geige, Violine
  en: violin
  es: violín
  fr: violon
  it: violino
  nl: viool
  pl: skrzypce
  broader: musical instrument

anthem:
  de: Hymne
  en: anthem
  es: himno
  fr: hymne
  it: inno
  nl: volkslied
  pl: hymn
  broader: song

flamenco:
  de: Flamenco
  en: flamenco
  es: flamenco
  fr: flamenco
  it: flamenco
  nl: flamenco
  pl: flamenco
  broader: dance

feature film:
  de: Spielfilm
  en: feature film
  es: largometraje
  fr: long métrage
  it: lungometraggio
  nl: speelfilm, langspeelfilm
  pl: film fabularny
  see: cinema, film
  broader: film

animated film:
  de: Animationsfilm, Zeichentrickfilm
  en: animated film
  es: cine de animación
  fr: film d'animation
  it: film d'animazione
  nl: animatiefilm, tekenfilm
  pl: film animowany
  see: animation
  broader: film

film archive:
  de: Filmarchiv
  en: film archive
  es: filmoteca
  fr: cinémathèque
  it: cineteca
  nl: filmarchief
  pl: filmoteka
  broader: archive

TV series:
  bg: сериали
  cs: seriály
  de: Fernsehserie
  en: TV series
  es: serie de televisión
  fr: série télévisée
  hr: serije
  it: serie televisiva, serie TV
  nl: televisieserie
  pl: serial, seriale
  sk: seriály
  sl: serije
  see: streaming service, Netflix, Spotify
  broader: television

crime fiction:
  de: Krimi, Kriminalroman
  en: crime fiction
  es: novela negra
  fr: roman policier
  it: romanzo giallo
  nl: misdaadroman
  pl: kryminał
  broader: fiction

bestseller:
  de: Bestseller
  en: bestseller
  es: libros más vendidos
  fr: meilleures ventes de livres
  it: libri più venduti
  nl: bestseller
  pl: bestseller
  broader: book

legal deposit:
  de: Pflichtexemplar
  en: legal deposit
  es: depósito legal
  fr: dépôt légal
  it: deposito legale
  nl: wettelijk depot
  pl: egzemplarz obowiązkowy

interlibrary loan:
  de: Fernleihe
  en: interlibrary loan
  es: préstamo interbibliotecario
  fr: prêt entre bibliothèques
  it: prestito interbibliotecario
  nl: interbibliothecair leenverkeer
  pl: wypożyczenia międzybiblioteczne
  see: library loan
  broader: library loan

branch library:
  de: Stadtteilbibliothek, Zweigbibliothek
  en: branch library
  es: biblioteca de barrio
  fr: bibliothèque de quartier
  it: biblioteca di quartiere
  nl: bibliotheekfiliaal, wijkbibliotheek
  pl: filia biblioteczna
  see: library
  broader: library

storytelling:
  de: Vorlesen, Vorlesestunde
  en: storytelling
  es: cuentacuentos
  fr: heure du conte
  it: letture animate
  nl: voorlezen
  pl: głośne czytanie
  see: speech synthesis

All Saints' Day:
  de: Allerheiligen
  en: All Saints' Day
  es: Todos los Santos
  fr: Toussaint
  it: Ognissanti
  nl: Allerheiligen
  pl: Wszystkich Świętych
  broader: public holiday

Ramadan:
  de: Ramadan
  en: Ramadan
  es: ramadán
  fr: ramadan
  it: ramadan
  nl: ramadan
  pl: ramadan

nativity scene:
  de: Weihnachtskrippe
  en: nativity scene
  es: ?belén, belenes
  fr: crèche de Noël
  it: presepe
  nl: kerststal
  pl: szopka bożonarodzeniowa

Santa Claus:
  de: Weihnachtsmann
  en: Santa Claus
  es: Papá Noel
  fr: père Noël
  it: Babbo Natale
  nl: kerstman
  pl: Święty Mikołaj
  see: Saint Nicholas

Saint Nicholas:
  de: Nikolaus
  en: Saint Nicholas
  es: San Nicolás
  fr: Saint-Nicolas
  it: San Nicola
  nl: Sinterklaas
  pl: mikołajki
  see: Santa Claus

harvest festival:
  de: Erntedankfest, Erntefest
  en: harvest festival
  es: fiesta de la cosecha
  fr: fête des moissons
  it: festa del raccolto
  nl: oogstfeest
  pl: dożynki, dożynek
  see: festival
  broader: festival

wine festival:
  de: Weinfest
  en: wine festival
  es: fiesta de la vendimia
  fr: fête du vin
  it: festa del vino
  nl: wijnfeest
  pl: święto wina
  see: festival
  broader: festival

historical reenactment:
  de: Reenactment
  en: historical reenactment
  es: recreación histórica
  fr: reconstitution historique
  it: rievocazione storica
  nl: historische stoet
  pl: rekonstrukcja historyczna
  see: medieval market

medieval market:
  de: Mittelaltermarkt
  en: medieval market
  es: mercado medieval
  fr: marché médiéval
  it: mercato medievale
  nl: middeleeuwse markt
  pl: jarmark średniowieczny
  see: historical reenactment
  broader: market

first communion:
  de: Erstkommunion
  en: first communion
  es: primera comunión
  fr: première communion
  it: prima comunione
  nl: eerste communie
  pl: pierwsza komunia

chaplaincy:
  de: Seelsorge
  en: chaplaincy, pastoral care
  es: asistencia religiosa
  fr: aumônerie
  it: assistenza spirituale
  nl: geestelijke verzorging
  pl: duszpasterstwo

deanery:
  de: Kirchenkreis
  en: deanery
  es: arciprestazgo
  fr: doyenné
  it: vicariato
  nl: dekenaat
  pl: dekanat
  see: diocese

cricket:
  de: Cricket
  en: cricket
  es: críquet
  fr: cricket
  it: cricket
  nl: cricket
  pl: krykiet
  broader: ball sports

korfball:
  de: Korfball
  en: korfball
  es: korfbal
  fr: korfbal
  it: korfball
  nl: korfbal
  pl: korfball
  broader: ball sports

darts:
  de: Darts
  en: darts
  es: dardos
  fr: fléchettes
  it: freccette
  nl: darten
  pl: rzutki
  broader: sport

pelota:
  de: Pelota
  en: pelota
  es: pelota vasca
  fr: pelote basque
  it: pelota basca
  nl: pelota
  pl: pelota
  see es: frontón
  broader: ball sports

parkour:
  de: Parkour
  en: parkour
  es: parkour
  fr: parkour
  it: parkour
  nl: freerunning, parkour
  pl: parkour
  broader: sport

BMX:
  de: BMX
  en: BMX
  es: BMX
  fr: BMX
  it: BMX
  nl: BMX, fietscross
  pl: BMX
  see: skate park
  see de: Dirtpark
  broader: cycling

pump track:
  cs: pumptrack
  de: Pumptrack
  en: pump track
  es: pumptrack
  fr: pumptrack
  it: pump track
  nl: pumptrack
  pl: pumptrack
  see: skate park, roller skating
  broader: sports facility

karting:
  de: Kartbahn
  en: karting
  es: karting
  fr: karting
  it: kartodromo
  nl: kartbaan
  pl: tor kartingowy
  see: motorsport
  broader: motorsport

motocross:
  de: Motocross
  en: motocross
  es: motocross
  fr: motocross
  it: motocross
  nl: motorcross
  pl: motocross
  see: motorsport
  broader: motorsport

race track:
  de: Rennstrecke
  en: race track
  es: circuito de velocidad
  fr: circuit automobile
  it: autodromo
  nl: racecircuit
  pl: tor wyścigowy
  see: motorsport
  broader: sports facility

skydiving:
  de: Fallschirmspringen
  en: skydiving
  es: paracaidismo
  fr: parachutisme
  it: paracadutismo
  nl: parachutespringen
  pl: spadochroniarstwo
  broader: sport

caving:
  de: Höhlenforschung
  en: caving
  es: espeleología
  fr: spéléologie
  it: speleologia
  nl: speleologie
  pl: speleologia
  see: cave

canyoning:
  de: Canyoning
  en: canyoning
  es: barranquismo
  fr: canyoning
  it: torrentismo
  nl: canyoning
  pl: kanioning

rafting:
  bg: рафтинг
  cs: raft
  de: Rafting
  en: rafting
  es: rafting
  fr: rafting
  hr: rafting
  it: rafting
  nl: raften
  pl: rafting
  sk: raft
  sl: rafting
  see: whitewater, water sports, sailing, canoeing, surfing, scuba diving, rowing
  broader: water sports

whitewater:
  de: Wildwasser
  en: whitewater
  es: aguas bravas
  fr: eaux vives
  it: acque bianche
  nl: wildwater
  pl: rwąca woda
  see: rafting

climbing wall:
  bg: стена за катерене
  cs: lezecká stěna
  da: klatrevæg
  de: Kletterwand, Kletterhalle
  en: climbing wall
  es: rocódromo
  et: ronimissein
  fr: mur d'escalade
  hu: mászófal
  it: palestra di arrampicata
  lt: laipiojimo siena
  lv: kāpšanas siena
  nl: klimmuur, klimhal
  pl: ścianka wspinaczkowa, ścianek wspinaczkowych
  pt: parede de escalada
  ro: panou de escaladă
  sk: lezecká stena
  sl: plezalna stena
  sv: klättervägg
  see: climbing, mountaineering, via ferrata
  see de: Boulderhalle
  broader: sports facility

Nordic walking:
  de: Nordic Walking
  en: Nordic walking
  es: marcha nórdica
  fr: marche nordique
  it: nordic walking
  nl: nordic walking
  pl: nordic walking
  broader: physical activity

snowboarding:
  bg: сноуборд
  de: Snowboard
  en: snowboarding
  es: snowboard
  fr: snowboard
  ga: clárscátáil sneachta
  it: snowboard
  lt: snieglentė
  lv: snovbords
  nl: snowboarden
  pl: snowboard
  see: winter sports, skiing, ski slope, ice rink, ski resort, ice skating, cross-country ski trail
  broader: winter sports

snowshoeing:
  de: Schneeschuhwandern
  en: snowshoeing
  es: raquetas de nieve
  fr: raquettes à neige, raquettes
  it: ciaspole
  nl: sneeuwschoenwandelen
  pl: rakiety śnieżne
  see: winter sports
  broader: winter sports

biathlon:
  de: Biathlon
  en: biathlon
  es: biatlón
  fr: biathlon
  it: biathlon
  nl: biatlon
  pl: biathlon
  broader: winter sports

water skiing:
  de: Wasserski
  en: water skiing
  es: esquí acuático
  fr: ski nautique
  it: sci nautico
  nl: waterskiën
  pl: narty wodne
  see: water sports
  broader: water sports

regatta:
  de: Regatta
  en: regatta
  es: regata
  fr: régate
  it: regata
  nl: zeilwedstrijd, regatta
  pl: regaty
  see: sailing
  broader: sports competition

boat hire:
  de: Bootsverleih
  el: ενοικίαση σκάφους
  en: boat hire
  es: alquiler de embarcaciones, alquiler de barcos
  et: paadirent, paadirendi
  fr: location de bateaux, louer un bateau
  it: noleggio barche
  lt: laivelio nuoma
  lv: laivu noma
  nl: bootverhuur
  pl: wypożyczalnia łodzi
  pt: alugar barco
  see: boat, yacht, motorboat, boat licence

e-sports:
  de: E-Sport
  en: e-sports
  es: deportes electrónicos
  fr: e-sport
  it: e-sport
  nl: e-sport
  pl: e-sport

sports equipment:
  de: Sportgerät, Sportausrüstung
  en: sports equipment
  es: material deportivo
  fr: matériel sportif
  it: attrezzature sportive
  nl: sportmateriaal, sporttoestel
  pl: sprzęt sportowy

floodlights:
  de: ?Flutlicht
  en: floodlights
  es: iluminación deportiva
  fr: éclairage sportif
  it: torri faro
  nl: veldverlichting
  pl: oświetlenie boiska
  broader: lighting

sports injury:
  de: Sportverletzung, Sportunfall
  en: sports injury
  es: lesiones deportivas
  fr: accident de sport
  it: infortuni sportivi
  nl: sportblessure
  pl: kontuzja
  broader: injury

league table:
  de: Ligatabelle
  en: league table
  es: clasificación de liga
  fr: classement du championnat
  it: classifica del campionato
  nl: competitiestand
  pl: tabela ligowa
  see: sports results
  broader: sports results

World Cup:
  de: Weltmeisterschaft
  en: World Cup, world championship
  es: campeonato del mundo
  fr: coupe du monde
  it: campionato del mondo
  nl: wereldkampioenschap
  pl: mistrzostwa świata
  see: championship
  broader: championship

hooliganism:
  de: Hooligans
  en: hooliganism
  es: violencia en el deporte
  fr: hooliganisme
  it: violenza negli stadi
  nl: voetbalvandalisme
  pl: pseudokibice

escape room:
  de: Escape Room
  en: escape room
  es: escape room
  fr: escape game
  it: escape room
  nl: escaperoom
  pl: escape room

geocaching:
  de: Geocaching
  en: geocaching
  es: geocaching
  fr: géocaching
  it: geocaching
  nl: geocaching
  pl: geocaching

maze:
  de: Irrgarten, Labyrinth
  en: maze
  es: laberinto
  fr: labyrinthe
  it: labirinto
  nl: doolhof
  pl: labirynt

card game:
  de: Kartenspiel
  en: card game
  es: juego de cartas, naipes
  fr: jeu de cartes
  it: gioco di carte
  nl: kaartspel
  pl: gra karciana
  broader: game

bingo:
  de: Bingo
  en: bingo
  es: bingo
  fr: bingo
  it: bingo
  nl: bingo
  pl: bingo
  see: gambling
  broader: gambling

raffle:
  de: Tombola
  en: raffle
  es: rifa, tómbola
  fr: tombola
  it: tombola
  nl: tombola
  pl: loteria fantowa
  see: lottery
  broader: lottery

knitting:
  de: Stricken
  en: knitting
  es: calceta
  fr: tricot
  it: lavoro a maglia
  nl: breien
  pl: dziewiarstwo

model making:
  de: Modellbau
  en: model making
  es: modelismo
  fr: modélisme
  it: modellismo
  nl: modelbouw
  pl: modelarstwo

mushroom picking:
  cs: houbaření, sbírání hub
  da: svampetur
  de: Pilzesammeln, Pilze sammeln
  en: mushroom picking
  es: recolección de setas, recoger setas
  et: seenel käimine, seenelkäik
  fi: sienestys, sienestää, sienestyksen
  fr: cueillette de champignons
  hu: gombászat, gombászni, gombászati
  it: raccolta funghi
  lt: grybavimas
  lv: sēņošana
  nl: paddenstoelen plukken
  pl: grzybobranie
  sk: hubárčenie
  sl: gobarjenje
  sv: svampplockning
  see: mushrooms, truffle

dog beach:
  de: Hundestrand
  en: dog beach
  es: playa para perros, playa canina
  fr: plage pour chiens
  it: spiaggia per cani
  nl: hondenstrand
  pl: plaża dla psów
  broader: beach

bathing season:
  de: Badesaison
  en: bathing season
  es: temporada de baño
  fr: saison balnéaire
  it: stagione balneare
  nl: zwemseizoen, badseizoen
  pl: sezon kąpielowy

hikers' shelter:
  de: Schutzhütte, Wetterschutzhütte
  en: hikers' shelter
  es: refugio libre
  fr: abri de randonnée
  it: bivacco
  nl: schuilhut
  pl: wiata turystyczna
  see: mountain hut, barbecue area

trail marking:
  de: Wegemarkierung
  en: trail marking
  es: señalización de senderos
  fr: balisage des sentiers
  it: segnavia
  nl: routemarkering
  pl: oznakowanie szlaków
  see: hiking

sightseeing bus:
  de: Stadtrundfahrt
  en: sightseeing bus
  es: bus turístico
  fr: bus touristique
  it: ?bus turistico
  nl: toeristenbus
  pl: autobus turystyczny
  see: guided tour
  broader: guided tour

tour operator:
  bg: туроператор
  da: rejsearrangør
  de: Reiseveranstalter
  en: tour operator
  es: turoperador
  et: reisikorraldaja
  fr: voyagiste, tour-opérateur
  hu: utazásszervező
  it: tour operator
  lt: kelionių organizatorius
  lv: tūroperators
  nl: reisorganisatie, touroperator
  pl: organizator turystyki
  pt: operador turístico
  sv: researrangör
  see: travel agency, vacation, excursion, package holiday, tourism

package holiday:
  cs: zájezd
  da: pakkerejse
  de: Pauschalreise
  el: οργανωμένο ταξίδι, πακέτο διακοπών
  en: package holiday, holiday package
  es: viaje combinado, paquete turístico, viaje organizado, paquete vacacional
  et: pakettreis
  fi: valmismatka, pakettimatka
  fr: voyage à forfait
  hr: paket aranžman
  it: pacchetto turistico, pacchetti vacanze
  nl: pakketreis
  pl: impreza turystyczna
  pt: pacotes de férias
  ro: pachete turistice
  sk: zájazd
  sv: paketresa
  see: travel agency, tour operator, vacation, excursion, tourism
  broader: vacation

tourist card:
  de: Gästekarte, Touristenkarte
  en: tourist card
  es: tarjeta turística
  fr: pass touristique
  it: carta turistica
  nl: toeristenpas
  pl: karta turysty
  broader: discount card

health tourism:
  de: Gesundheitstourismus
  en: health tourism
  es: turismo de salud
  fr: tourisme de santé
  it: turismo della salute
  nl: gezondheidstoerisme
  pl: turystyka zdrowotna
  see: spa tourism
  broader: tourism

spa tourism:
  de: Kurtourismus
  en: spa tourism
  es: turismo termal
  fr: thermalisme
  it: turismo termale
  nl: kuurtoerisme
  pl: turystyka uzdrowiskowa
  see: health tourism
  broader: health tourism

food tourism:
  de: kulinarischer Tourismus
  en: food tourism
  es: turismo gastronómico
  fr: tourisme gastronomique
  it: turismo enogastronomico
  nl: culinair toerisme
  pl: turystyka kulinarna
  broader: tourism

camping pitch:
  de: Campingstellplatz
  en: camping pitch
  es: parcela de camping
  fr: emplacement de camping
  it: piazzola campeggio
  nl: kampeerplaats
  pl: parcela kempingowa
  see: camping
  broader: camping

group accommodation:
  de: Gruppenunterkunft
  en: group accommodation
  es: casa de colonias
  fr: gîte de groupe
  it: case per ferie
  nl: groepsaccommodatie, jeugdverblijf
  pl: noclegi grupowe
  broader: lodging

motel:
  de: Motel
  en: motel
  es: motel
  fr: motel
  it: motel
  nl: motel
  pl: motel
  see: hotel
  broader: hotel

inn:
  da: kro
  de: Gasthof, Gasthaus
  en: inn
  es: posada, fonda
  fr: auberge
  it: locanda
  nl: herberg
  pl: zajazd, gospoda
  see: guest house
  broader: lodging

marquee:
  de: Festzelt
  en: marquee
  es: ?carpa
  fr: chapiteau
  it: tensostruttura
  nl: feesttent
  pl: hala namiotowa

building amnesty:
  de: Bauamnestie
  en: building amnesty
  es: legalización de obras
  fr: régularisation de construction
  it: condono edilizio, condono, condoni, sanatoria edilizia
  nl: regularisatievergunning
  pl: legalizacja samowoli
  see: illegal building

municipal hall:
  de: Gemeindesaal, Gemeindesäle
  en: municipal hall
  es: sala municipal
  fr: salle municipale
  it: sale civiche, sale comunali
  nl: gemeentezaal
  pl: sala gminna
  see: hall hire
  broader: function room

minor building works:
  de: kleine Bauarbeiten, verfahrensfreie Bauvorhaben, Bauanzeige, Bauanzeigen
  en: minor building works
  es: obra menor, obras menores
  fr: déclaration préalable de travaux
  it: CILA, edilizia libera, SCIA edilizia
  nl: meldingsplichtige werken, bouwmelding
  pl: zgłoszenie robót budowlanych
  see: building permit, building application

renovation grant:
  de: Sanierungszuschuss, Sanierungszuschüsse, Sanierungsförderung, Renovierungszuschuss
  en: renovation grant
  es: ayudas a la rehabilitación, subvenciones rehabilitación
  et: renoveerimistoetus, renoveerimistoetused
  fr: aide à la rénovation
  hu: otthonfelújítási támogatás
  it: contributi ristrutturazione, bonus ristrutturazione
  nl: renovatiepremie, verbouwpremie, renovatiesubsidie
  pl: dotacje na remont, premia remontowa
  see: renovation, housing subsidy, energy subsidy, solar subsidy, heating grant, heating allowance
  broader: subsidy

rent paid:
  de: Mietausgaben, Mietaufwand, gezahlte Mieten
  en: rent paid
  es: gastos de alquiler, alquileres pagados
  fr: loyers versés
  it: fitti passivi, locazioni passive, canoni passivi, canoni versati
  nl: huuruitgaven
  pl: wydatki na najem, czynsze płacone
  see: rent, leased premises
  see it: canoni di locazione
  broader: rent

leased premises:
  de: angemietete, Anmietungen
  en: leased premises
  es: inmuebles arrendados
  fr: locaux pris en location
  it: immobili in locazione
  nl: gehuurde panden
  pl: wynajmowane lokale
  see: rent paid

origin of tourists:
  de: Herkunft Touristen, Herkunft der Gäste, Gästeherkunft
  en: origin of tourists
  es: procedencia turistas, procedencia de los viajeros, origen de los turistas
  fr: provenance des touristes
  it: provenienza turisti, turisti per provenienza, arrivi per provenienza, provenienza dei clienti
  nl: herkomst toeristen, herkomst gasten
  pl: pochodzenie turystów
  see: tourist arrivals, foreign tourists

sports facility booking:
  de: Hallenbelegung, Sportstättenbelegung, Platzbuchung
  en: court booking, sports facility booking
  es: reservas de pistas, reserva de instalaciones deportivas
  fr: réservation des équipements sportifs
  it: prenotazione impianti sportivi, utilizzo impianti sportivi
  nl: bezetting sporthallen, verhuur sportaccommodaties
  pl: rezerwacja boisk
  see: sports facility, hall hire
  see it: assegnazione palestre

heritage register:
  de: Denkmalliste, Denkmalverzeichnis
  en: heritage register
  es: catálogo de edificios
  fr: liste des monuments historiques
  it: elenco dei beni vincolati
  nl: monumentenlijst, inventaris erfgoed, vastgesteld bouwkundig erfgoed
  pl: rejestr zabytków, ewidencja zabytków
  see: monument, historic house
  broader: public register
  see nl: monumenten

grave:
  de: Gräber, Grabstätte, Grabstätten
  en: graves
  es: tumbas, sepulturas
  fr: tombes, sépultures
  it: tombe, sepolture, loculi
  nl: begraafplaats graven
  pl: groby, grobów
  see: cemetery, burial plot concession

burial plot concession:
  de: Grabnutzungsrecht
  en: burial plot concession
  es: concesión funeraria
  fr: concession funéraire
  it: concessione cimiteriale
  nl: grafconcessie
  pl: prawo do grobu
  see: grave

basketball court:
  de: Basketballplatz, Basketballplätze
  en: basketball court
  es: cancha de baloncesto, pistas de baloncesto
  fr: terrain de basket
  it: campo da basket, campi da basket
  nl: basketbalveld, basketbalplein
  pl: boisko do koszykówki, boiska do koszykówki
  see: sports ground, basketball hoop, basketball game
  broader: sports ground

basketball hoop:
  de: Basketballkorb, Basketballkörbe
  en: basketball hoop
  es: canastas
  fr: panier de basket
  it: canestro
  nl: basketbalring
  pl: kosz do koszykówki
  see: basketball court
  broader: sports equipment
