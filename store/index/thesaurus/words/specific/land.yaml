# Land, buildings and planning: narrow subjects of open data portals. See ../../compile.c.

building block:
  de: Baublock, Häuserblock, Häuserblöcke
  en: building block, city block
  es: manzana urbana, manzanas catastrales
  fi: kortteli
  fr: îlot urbain
  it: ?isolato, ?isolati
  nl: bouwblok
  pl: kwartał zabudowy
  see: building footprint, land parcel

built-up area:
  de: bebaute Fläche, Bebauung, Siedlungsfläche
  en: built-up area
  es: suelo edificado, núcleo urbano
  fr: zone bâtie
  it: edificato, centro abitato, centri abitati
  nl: bebouwde kom, bebouwing
  pl: zabudowa, teren zabudowany
  see: building footprint, settlement

high-rise building:
  de: Hochhaus, Hochhäuser
  en: high-rise building
  es: edificios en altura
  fr: immeuble de grande hauteur
  it: edificio alto
  nl: hoogbouw
  pl: wieżowiec, wysokościowiec
  see: building height, skyscraper
  broader: building

skyscraper:
  de: Wolkenkratzer
  en: skyscraper
  es: rascacielos
  fr: gratte-ciel
  it: grattacielo
  nl: wolkenkrabber
  pl: drapacz chmur
  see: high-rise building
  broader: high-rise building

historic centre:
  de: Altstadt
  en: historic centre, old town
  es: casco antiguo, casco histórico, centro histórico
  fr: centre historique, vieille ville
  it: centro storico
  nl: historisch centrum, historische binnenstad
  pl: stare miasto, starówka
  ro: ?centru vechi
  see: city district, city centre

administrative boundary:
  bg: административни граници
  da: administrative grænser
  de: Verwaltungsgrenze
  en: administrative boundary
  es: límites administrativos
  fr: limites administratives
  hu: közigazgatási határ
  it: limiti amministrativi, confini amministrativi, ambiti amministrativi
  nl: bestuurlijke grenzen, administratieve grenzen
  pl: granice administracyjne
  sk: administratívne hranice
  see: boundary, municipal boundary, administrative division, national border, district boundary
  broader: boundary

cadastral map:
  bg: кадастрална карта
  cs: katastrální mapa
  da: matrikelkort
  de: Katasterkarte, Liegenschaftskarte, Katasterplan, Flurkarte
  el: κτηματολογικό διάγραμμα, κτηματολογικός χάρτης
  en: cadastral map
  es: mapa catastral, cartografía catastral
  et: katastrikaart, katastrikaardi
  fi: kiinteistörekisterikartta, kiinteistökartta
  fr: plan cadastral
  ga: léarscáil chadastrach
  hr: katastarski plan
  hu: kataszteri térkép, ingatlan-nyilvántartási térkép
  it: carta catastale, mappa catastale
  lt: kadastro žemėlapis
  lv: kadastra karte
  mt: mappa katastali
  nl: kadastrale kaart, kadasterkaart, kadasterplan
  pl: mapa katastralna, mapa ewidencyjna
  pt: carta cadastral, planta cadastral
  ro: plan cadastral, hartă cadastrală
  sk: katastrálna mapa
  sl: katastrski načrt
  sv: fastighetskarta
  see: cadastre, land parcel, cadastral district
  broader: cadastre

landscape plan:
  de: Landschaftsplan
  en: landscape plan
  es: plan de paisaje
  fr: plan de paysage
  it: piano paesaggistico, piano territoriale paesistico, PTPR
  nl: landschapsplan
  pl: plan krajobrazowy
  see: landscape, spatial planning
  see pl: audyt krajobrazowy
  broader: spatial planning

right of first refusal:
  de: Vorkaufsrecht
  en: right of first refusal
  es: derecho de tanteo
  fr: droit de préemption
  it: diritto di prelazione
  nl: recht van voorkoop, voorkooprecht, voorkoopgebied
  pl: prawo pierwokupu
  see: real estate

easement:
  de: Dienstbarkeit
  en: easement
  es: servidumbre
  fr: servitude
  it: servitù
  nl: erfdienstbaarheid
  pl: służebność
  see: land registry
  see de: Wegerecht

brownfield:
  cs: brownfield
  de: Brachfläche, Industriebrache
  en: brownfield
  es: terrenos abandonados
  fr: friche, friche industrielle
  ga: láithreán athfhorbraíochta
  hr: brownfield
  hu: barnamező
  it: aree dismesse, siti dismessi, area dismessa
  lv: degradētā teritorija
  nl: brownfield
  pl: tereny poprzemysłowe, teren poprzemysłowy
  sk: brownfield
  sl: degradirano območje
  see: contaminated site, vacant property, undeveloped land, building land, industrial estate, land for sale, industrial building

derelict building:
  de: Schrottimmobilie, verwahrloste Gebäude, baufällig
  en: derelict building, abandoned house
  es: edificios en ruina, edificio abandonado, casa abandonada
  fr: immeuble délabré
  it: edifici degradati, edifici abbandonati, case abbandonate
  nl: verwaarloosde, krot, verkrotting
  pl: zaniedbane budynki, rudera
  pt: casa abandonada
  ro: case părăsite, case abandonate, clădire abandonată, clădiri abandonate
  see: vacant property, unfit housing
  broader: building

illegal building:
  de: Schwarzbau, Schwarzbauten, Bauverstoß, Bauverstöße, illegale Bauten
  el: αυθαίρετα
  en: illegal building
  es: construcción ilegal, obras ilegales, construcciones ilegales, infracciones urbanísticas
  fr: construction illégale
  it: abusi edilizi, abusivismo, abuso edilizio, opere abusive, violazioni edilizie
  nl: bouwovertreding, bouwmisdrijf, stedenbouwkundige inbreuk, illegale bouw
  pl: samowola budowlana
  see: building regulations, building amnesty
  see es: disciplina urbanística

second home:
  de: Zweitwohnung, Zweitwohnsitz
  en: second home
  es: segunda residencia
  fr: résidence secondaire
  it: seconde case, seconda casa
  nl: tweede verblijf, tweede woning, tweede verblijven
  pl: drugi dom
  see: holiday home, short-term rental, Airbnb

property sales:
  da: huskøb
  de: Immobilienverkäufe, Kauffälle, Hausverkäufe, Wohnungsverkäufe, Hauskauf
  en: property sales
  es: compraventa de viviendas
  fi: asuntokauppa
  fr: transactions immobilières
  hu: lakásvásárlás, házvásárlás
  it: compravendite, compravendita
  nl: vastgoedtransacties, woningverkopen, huis kopen, woning kopen
  pl: transakcje nieruchomości
  see: real estate, property price

choropleth map:
  de: Choroplethenkarte
  en: choropleth map
  es: mapa coroplético
  fr: carte choroplèthe
  it: mappa coropletica
  nl: choropleet
  pl: kartogram
  see: thematic map
  broader: thematic map

address validation:
  de: Adressprüfung, Adressvalidierung
  en: address validation
  es: validación de direcciones
  fr: validation d'adresse
  it: validazione degli indirizzi
  nl: adresvalidatie
  pl: walidacja adresów
  see: geocoding

urban planner:
  cs: urbanista
  da: byplanlægger
  de: Stadtplaner
  en: urban planner, town planner
  es: urbanista
  et: linnaplaneerija
  fi: kaupunkisuunnittelija
  fr: urbaniste
  hr: urbanist
  it: urbanista
  nl: stadsplanner, stedenbouwkundige
  pl: urbanista
  pt: urbanista
  sk: urbanista
  sl: urbanist
  sv: stadsplanerare
  see: urban planning

cycling map:
  da: cykelkort
  de: Fahrradkarte, Radkarte
  en: cycling map
  es: mapa ciclista
  fi: pyöräkartta
  fr: carte cyclable
  hu: kerékpáros térkép
  it: mappa ciclabile
  nl: fietskaart
  pl: mapa rowerowa
  sv: cykelkarta
  see: map, cycle path
  broader: map

oblique aerial photo:
  da: skråfoto
  de: Schrägluftbild
  en: oblique aerial photo
  es: fotografía aérea oblicua
  fr: photo aérienne oblique
  it: foto aerea obliqua
  nl: obliekfoto
  pl: zdjęcie ukośne
  see: aerial photo
  broader: aerial photo
