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
  see: building footprint

built-up area:
  de: bebaute Fläche, Bebauung, Siedlungsfläche
  en: built-up area
  es: suelo edificado, núcleo urbano
  fr: zone bâtie
  it: edificato, centro abitato, centri abitati
  nl: bebouwde kom, bebouwing
  pl: zabudowa, teren zabudowany
  see: building footprint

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
  see: city district

administrative boundary:
  de: Verwaltungsgrenze
  en: administrative boundary
  es: límites administrativos
  fr: limites administratives
  it: limiti amministrativi, confini amministrativi
  nl: bestuurlijke grenzen
  pl: granice administracyjne
  see: boundary, municipal boundary
  broader: boundary

cadastral map:
  bg: кадастрална карта
  cs: katastrální mapa
  da: matrikelkort
  de: Katasterkarte, Liegenschaftskarte, Katasterplan, Flurkarte
  el: κτηματολογικό διάγραμμα
  en: cadastral map
  es: mapa catastral, cartografía catastral
  et: katastrikaart, katastrikaardi
  fi: kiinteistörekisterikartta
  fr: plan cadastral
  ga: léarscáil chadastrach
  hr: katastarski plan
  hu: kataszteri térkép, ingatlan-nyilvántartási térkép
  it: carta catastale, mappa catastale
  lt: kadastro žemėlapis
  lv: kadastra karte
  mt: mappa katastali
  nl: kadastrale kaart, kadasterkaart
  pl: mapa katastralna, mapa ewidencyjna
  pt: carta cadastral
  ro: plan cadastral
  sk: katastrálna mapa
  sv: fastighetskarta
  see: cadastre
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
  nl: recht van voorkoop, voorkooprecht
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
  see: building regulations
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
  de: Immobilienverkäufe, Kauffälle, Hausverkäufe, Wohnungsverkäufe
  en: property sales
  es: compraventa de viviendas
  fr: transactions immobilières
  it: compravendite, compravendita
  nl: vastgoedtransacties, woningverkopen
  pl: transakcje nieruchomości
  see: real estate, property price
