# Families, the course of life and housing situations: narrow subjects of open data portals.
# See ../../compile.c.

multiple birth:
  de: Mehrlingsgeburt, Mehrlingsgeburten
  en: multiple birth
  es: parto múltiple
  fr: naissance multiple
  it: parto plurimo
  nl: meerlinggeboorte
  pl: poród mnogi, porody mnogie
  broader: birth

stillbirth:
  de: Totgeburt, Totgeborene
  en: stillbirth, stillborn
  es: muerte fetal, mortinatos
  fr: mortinaissance, mortinatalité
  it: nati morti, natimortalità
  nl: doodgeboorte, doodgeborenen
  pl: urodzenia martwe
  see: perinatal mortality

live birth:
  de: Lebendgeburt, Lebendgeborene
  en: live birth
  es: nacidos vivos
  fr: naissances vivantes
  it: nati vivi
  nl: levendgeborenen
  pl: urodzenia żywe
  see: birth
  broader: birth

premature birth:
  de: Frühgeburt, Frühgeborene, Frühchen
  en: premature birth, preterm birth
  es: parto prematuro, prematuros
  fr: naissance prématurée, prématurité
  it: parto prematuro, parto pretermine
  nl: vroeggeboorte
  pl: wcześniak, poród przedwczesny
  broader: birth

birth weight:
  de: Geburtsgewicht
  en: birth weight
  es: peso al nacer
  fr: poids de naissance
  it: peso alla nascita
  nl: geboortegewicht
  pl: masa urodzeniowa
  see: newborn

date of birth:
  da: fødselsdato
  de: Geburtsdatum
  en: date of birth
  es: fecha de nacimiento
  fr: date de naissance
  hu: születési dátum
  it: data di nascita
  nl: geboortedatum
  pl: data urodzenia
  sv: födelsedatum
  see: year of birth, birth, newborn, fertility, birth cohort, birthday

year of birth:
  de: Geburtsjahr, Geburtsjahrgang
  en: year of birth
  es: año de nacimiento
  et: sünniaasta
  fr: année de naissance
  it: anno di nascita
  nl: geboortejaar
  pl: rok urodzenia
  see: date of birth

siblings:
  de: Geschwister
  en: siblings
  es: hermanos y hermanas
  fr: frères et sœurs
  it: fratelli e sorelle
  nl: broers en zussen
  pl: rodzeństwo

grandparents:
  de: Großeltern
  en: grandparents
  es: abuelos
  fr: grands-parents
  it: nonni
  nl: grootouders
  pl: dziadkowie

grandchild:
  de: Enkel, Enkelkinder
  en: grandchild, grandchildren
  es: nietos
  fr: petits-enfants
  it: ?nipoti
  nl: kleinkind, kleinkinderen
  pl: wnuk, wnuki

spouse:
  de: Ehepartner, Ehegatte
  en: spouse
  es: cónyuge
  fr: époux
  hr: supružnik, supružnici
  it: coniuge, coniugi
  nl: echtgenoot
  pl: małżonek, małżonkowie
  sl: zakonec
  see: married couple, marriage, divorce, marital status, divorced, couple

married couple:
  de: Ehepaar
  en: married couple
  es: pareja casada
  fr: couple marié
  it: coppia sposata
  nl: echtpaar
  pl: para małżeńska
  see: spouse

unmarried:
  de: Ledige, unverheiratet
  en: unmarried
  es: soltero, solteros
  fr: célibataire
  it: celibi, nubili
  nl: ongehuwd, ongehuwden
  pl: kawalerowie i panny, stanu wolnego
  see: marital status
  broader: marital status

cohabitation:
  de: nichteheliche Lebensgemeinschaft
  en: cohabitation, unmarried couple
  es: pareja no casada
  fr: concubinage, union libre
  it: coppia convivente, conviventi, convivenze di fatto, coppie di fatto
  nl: samenwonen, samenwonenden
  pl: konkubinat, związek nieformalny
  pt: uniões de facto
  sv: sambo
  see: civil partnership, marriage

same-sex marriage:
  de: gleichgeschlechtliche Ehe
  en: same-sex marriage
  es: matrimonio homosexual, matrimonio igualitario
  fr: mariage homosexuel
  it: matrimonio omosessuale
  nl: homohuwelijk
  pl: małżeństwo jednopłciowe
  see: civil partnership, same-sex couple
  broader: marriage

childless:
  de: kinderlos, Kinderlosigkeit
  en: childless
  es: sin hijos
  fr: couples sans enfant
  it: coppie senza figli
  nl: kinderloos, kinderloze
  pl: bezdzietność, bezdzietni

large family:
  de: kinderreiche Familie, Mehrkindfamilie, kinderreich, Kinderreiche
  el: πολύτεκνοι
  en: large family
  es: familia numerosa
  fr: famille nombreuse
  it: famiglia numerosa, tre figli
  nl: kroostrijk gezin, grote gezinnen
  pl: rodzina wielodzietna, rodziny wielodzietne
  see: household size, family, parents, mother, father, single parent, families with children
  broader: family

child maintenance:
  de: Kindesunterhalt
  en: child maintenance
  es: pensión alimenticia, pensión de alimentos
  fr: pension alimentaire
  it: assegno di mantenimento
  nl: alimentatie
  pl: alimenty
  see: maintenance advance, family law, divorce, alimony, child custody, child adoption, shared custody
  broader: alimony

maintenance advance:
  de: Unterhaltsvorschuss
  en: maintenance advance
  es: anticipo de alimentos
  fr: allocation de soutien familial
  it: anticipo assegno di mantenimento
  nl: voorschot op alimentatie
  pl: fundusz alimentacyjny
  see: child maintenance
  broader: family benefits

household type:
  de: Haushaltstyp, Haushaltsstruktur
  en: household type, household composition
  es: tipo de hogar, composición del hogar
  fr: type de ménage, composition des ménages
  it: tipologia familiare, composizione famiglie
  nl: huishoudenstype, huishoudsamenstelling
  pl: typ gospodarstwa domowego
  sv: hushållstyp
  see: household size, families with children

head of household:
  de: Haushaltsvorstand
  en: head of household
  es: cabeza de familia
  fr: chef de ménage
  it: capofamiglia
  nl: gezinshoofd
  pl: głowa gospodarstwa domowego

adults:
  de: Erwachsene, Volljährige
  en: adults
  es: adultos
  fr: adultes
  it: adulti, maggiorenni
  nl: volwassenen, meerderjarigen
  pl: dorośli, osoby dorosłe

average age:
  de: Durchschnittsalter
  en: average age, mean age
  es: edad media
  fr: âge moyen
  it: età media
  nl: gemiddelde leeftijd
  pl: średni wiek, średnia wieku
  see: age structure, age

working age:
  de: erwerbsfähiges Alter, Erwerbsalter
  en: working age
  es: edad laboral, edad de trabajar
  fr: âge de travailler
  it: età lavorativa
  nl: beroepsactieve leeftijd
  pl: wiek produkcyjny, wieku produkcyjnym
  see: labour force

retirement age:
  bg: пенсионна възраст
  cs: důchodový věk
  da: pensionsalder
  de: Rentenalter, Renteneintrittsalter
  en: retirement age
  es: edad de jubilación
  et: pensioniiga
  fi: eläkeikä, eläkeiän
  fr: âge de la retraite, âge de retraite
  hu: nyugdíjkorhatár
  it: età pensionabile
  lt: pensinis amžius
  nl: pensioenleeftijd
  pl: wiek emerytalny
  pt: idade da reforma
  ro: vârstă de pensionare
  sk: dôchodkový vek
  sv: pensionsålder
  see: pension, pensioner
  see pl: wiek poprodukcyjny

natural increase:
  de: Geburtenüberschuss, Geburtensaldo
  en: natural increase
  es: crecimiento vegetativo, saldo vegetativo
  fr: solde naturel, accroissement naturel
  it: saldo naturale
  nl: geboorteoverschot, natuurlijke aangroei
  pl: przyrost naturalny, ruch naturalny
  see: population change
  broader: population change

internal migration:
  de: Binnenwanderung, Binnenmigration
  en: internal migration
  es: migraciones interiores
  fr: migrations internes
  it: migrazioni interne
  nl: binnenlandse migratie
  pl: migracje wewnętrzne
  see: change of residence
  broader: migration

depopulation:
  de: Bevölkerungsrückgang, Entvölkerung
  en: depopulation, population decline
  es: despoblación
  fr: dépeuplement
  it: spopolamento
  nl: ontvolking, bevolkingskrimp
  pl: wyludnianie, depopulacja
  pt: despovoamento
  see: urbanisation, urban population, rural population, rural exodus
  broader: population change

migration background:
  de: Migrationshintergrund, Migrantenanteil
  en: migration background
  es: origen inmigrante
  et: välispäritolu rahvastik
  fi: ulkomaalaistaustaiset
  fr: origine immigrée
  it: background migratorio
  nl: migratieachtergrond
  pl: pochodzenie migracyjne
  sv: utländsk bakgrund
  see: foreign population, place of birth, immigration

main residence:
  de: Hauptwohnsitz, Hauptwohnung
  en: main residence
  es: residencia habitual, vivienda principal, viviendas principales
  fr: résidence principale
  it: abitazione principale
  nl: hoofdverblijfplaats
  pl: miejsce stałego pobytu
  see: occupied dwellings
  broader: place of residence

place of residence:
  de: Wohnort, Wohnsitz
  en: place of residence
  es: lugar de residencia
  et: elukoht
  fr: lieu de résidence
  hr: prebivalište
  it: luogo di residenza, ?residenza
  lt: gyvenamoji vieta
  lv: dzīvesvieta
  nl: ?woonplaats
  pl: miejsce zamieszkania
  ro: domiciliu
  see: housing, housing policy, housing market, housing shortage, house building

length of residence:
  de: Wohndauer
  en: length of residence
  es: tiempo de residencia
  fr: ancienneté d'emménagement
  it: anzianità di residenza
  nl: woonduur
  pl: okres zamieszkania

mother tongue:
  de: Muttersprache
  en: mother tongue, native language
  es: lengua materna
  fr: langue maternelle
  it: lingua madre, madrelingua
  nl: moedertaal
  pl: język ojczysty
  see: language

stateless:
  de: staatenlos, Staatenlose
  en: stateless
  es: apátrida
  fr: apatride
  it: apolide
  nl: staatloos, staatlozen
  pl: bezpaństwowiec, bezpaństwowcy

family reunification:
  de: Familiennachzug, Familienzusammenführung
  en: family reunification
  es: reagrupación familiar
  fr: regroupement familial
  it: ricongiungimento familiare
  nl: gezinshereniging
  pl: łączenie rodzin
  broader: immigration

deportation:
  de: Abschiebung
  en: deportation
  es: expulsión de extranjeros
  fr: reconduite à la frontière
  it: rimpatrio forzato
  nl: deportatie
  pl: deportacja
  see: irregular migration, immigration detention

unaccompanied minor:
  de: unbegleitete Minderjährige
  en: unaccompanied minor
  es: menores no acompañados, menores extranjeros no acompañados
  fr: mineurs non accompagnés
  it: minori non accompagnati, minori stranieri non accompagnati, MSNA
  nl: niet-begeleide minderjarigen, alleenstaande minderjarige vreemdelingen
  pl: małoletni bez opieki
  see: asylum seeker
  broader: refugee

refugee shelter:
  da: asylcenter, asylcentre
  de: Flüchtlingsunterkunft, Asylunterkunft, Flüchtlingsheim, Asylbewerberheime, Asylheime
  en: refugee shelter, refugee accommodation
  es: centro de refugiados, centros de acogida, acogida de refugiados
  fi: vastaanottokeskus, vastaanottokeskuksen
  fr: centre pour réfugiés
  hu: menekülttábor
  it: centro accoglienza rifugiati, centri di accoglienza, accoglienza straordinaria, accoglienza migranti, accoglienza richiedenti asilo
  nl: asielzoekerscentrum, opvangcentrum asielzoekers, azc, lokaal opvanginitiatief, asielopvang, asielzoekerscentra
  pl: ośrodek dla uchodźców, ośrodki dla uchodźców, ośrodek dla cudzoziemców
  sv: asylboende
  see: asylum seeker, refugee, asylum, asylum application
  see it: SPRAR, SIPROIMI

loneliness:
  de: Einsamkeit, einsam, einsame
  en: loneliness
  es: soledad no deseada
  fr: solitude
  it: solitudine
  nl: eenzaamheid
  pl: samotność, samotni

excess mortality:
  de: Übersterblichkeit
  en: excess mortality, excess deaths
  es: exceso de mortalidad
  fr: surmortalité
  it: eccesso di mortalità
  nl: oversterfte
  pl: nadmiarowe zgony
  broader: death

maternal mortality:
  de: Müttersterblichkeit
  en: maternal mortality
  es: mortalidad materna
  fr: mortalité maternelle
  it: mortalità materna
  nl: moedersterfte
  pl: umieralność matek
  broader: death

obituary:
  de: Todesanzeige, Nachruf
  en: obituary
  es: esquela, obituario
  fr: nécrologie, avis de décès
  it: necrologio
  nl: overlijdensbericht
  pl: nekrolog

name change:
  de: Namensänderung
  en: name change
  es: cambio de apellido
  fr: changement de patronyme
  it: cambio di cognome
  nl: naamswijziging
  pl: zmiana nazwiska

birth order:
  de: Geburtenfolge
  en: birth order
  es: orden de nacimiento
  fr: rang de naissance
  it: ordine di nascita
  nl: rangnummer geboorte
  pl: kolejność urodzenia
  see: first child

mother's age:
  de: Alter der Mutter
  en: mother's age, maternal age
  es: edad de la madre
  fr: âge de la mère
  it: età della madre
  nl: leeftijd van de moeder
  pl: wiek matki
  see: fertility

teenage pregnancy:
  de: Teenagerschwangerschaft
  en: teenage pregnancy
  es: embarazo adolescente
  fr: grossesse adolescente
  it: gravidanza adolescenziale
  nl: tienerzwangerschap
  pl: ciąża nastolatek
  broader: pregnancy

legal separation:
  de: Trennung von Ehepaaren
  en: legal separation
  es: separación matrimonial, separaciones matrimoniales
  fr: séparation de corps
  it: separazione legale, separazioni, separazioni consensuali, ?separazione
  mt: separazzjoni
  nl: scheiding van tafel en bed
  pl: separacja prawna
  see: divorce

stepfamily:
  de: Patchworkfamilie, Stieffamilie
  en: stepfamily, blended family
  es: familia reconstituida
  fr: famille recomposée
  it: famiglia ricostituita
  nl: samengesteld gezin
  pl: rodzina patchworkowa
  broader: family

family planning:
  de: Familienplanung
  en: family planning
  es: planificación familiar
  fr: planning familial
  it: pianificazione familiare
  nl: gezinsplanning
  pl: planowanie rodziny
  see: family centre, contraception
  broader: reproductive health

household members:
  de: Haushaltsmitglieder
  en: household members
  es: miembros del hogar
  fr: membres du ménage
  it: componenti della famiglia
  nl: gezinsleden
  pl: członkowie gospodarstwa domowego
  see: household size

return migration:
  de: Rückwanderung
  en: return migration
  es: migración de retorno
  fr: migration de retour
  it: migrazione di ritorno
  nl: remigratie
  pl: reemigracja
  broader: migration

brain drain:
  de: Braindrain
  en: brain drain
  es: fuga de cerebros
  fr: fuite des cerveaux
  it: fuga dei cervelli
  nl: hersenvlucht
  pl: drenaż mózgów
  broader: emigration

daytime population:
  de: Tagbevölkerung
  en: daytime population
  es: población diurna
  fr: population diurne
  it: popolazione diurna
  nl: dagbevolking
  pl: ludność dzienna
  broader: population

sex ratio:
  de: Geschlechterverhältnis
  en: sex ratio
  es: índice de masculinidad
  fr: rapport de masculinité
  it: rapporto di mascolinità
  nl: geslachtsverhouding
  pl: współczynnik feminizacji
  see: sex

social class:
  de: soziale Schicht
  en: social class
  es: clase social
  fr: classe sociale
  it: classe sociale
  nl: sociale klasse
  pl: klasa społeczna

social mobility:
  de: soziale Mobilität
  en: social mobility
  es: movilidad social
  fr: mobilité sociale
  it: mobilità sociale
  nl: sociale mobiliteit
  pl: mobilność społeczna

columbarium:
  de: Kolumbarium, Urnenwand
  en: columbarium
  es: columbario
  fr: columbarium
  it: colombario
  nl: columbarium, urnenmuur
  pl: kolumbarium
  see: cemetery, urn grave
  see it: ossari
  broader: cemetery

urn grave:
  de: Urnengräber, Urnengrab
  en: urn grave
  es: sepultura de urnas
  fr: tombe cinéraire
  it: tomba cineraria
  nl: urnengraf
  pl: grób urnowy
  see: columbarium
  broader: grave

mortuary:
  de: Leichenhalle
  en: mortuary, morgue
  es: depósito de cadáveres
  fr: morgue
  it: obitorio
  nl: mortuarium
  pl: kostnica
  see: funeral, funeral home

funeral home:
  de: Trauerhalle
  en: funeral home
  es: tanatorio
  fr: funérarium
  it: casa funeraria
  nl: rouwcentrum
  pl: dom pogrzebowy
  see: mortuary

exhumation:
  de: Exhumierung
  en: exhumation
  es: exhumación
  fr: exhumation
  it: esumazione, estumulazioni
  nl: ontgraving
  pl: ekshumacja
  see: cemetery
