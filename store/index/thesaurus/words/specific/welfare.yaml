# Benefits and social services: narrow subjects of open data portals.
# See ../../compile.c.

care allowance:
  cs: příspěvek na péči
  de: Pflegegeld
  en: care allowance
  es: prestación por dependencia, ayudas dependencia, prestaciones por dependencia
  fr: allocation personnalisée d'autonomie
  hu: ápolási díj
  it: indennità di accompagnamento
  nl: zorgtegemoetkoming, zorgbudget
  pl: zasiłek pielęgnacyjny, świadczenie pielęgnacyjne
  sk: príspevok na opatrovanie
  see: people needing care, social benefits, personal care budget
  broader: social benefits

birth grant:
  de: Geburtenbeihilfe, Babybonus
  el: επίδομα γέννησης
  en: birth grant, baby bonus
  es: cheque bebé
  fr: prime de naissance
  it: bonus bebè, assegno di natalità, premio alla nascita
  lv: bērna piedzimšanas pabalsts
  mt: bonus tat-twelid
  nl: geboortepremie, startbedrag, kraamgeld
  pl: becikowe
  sk: príspevok pri narodení
  see: family benefits, maternity leave, parental allowance, parental leave, maternity benefit, paternity leave
  broader: family benefits

survivor's pension:
  de: Witwenrente, Hinterbliebenenrente
  en: survivor's pension, widow's pension
  es: pensión de viudedad
  fr: pension de réversion
  it: pensione di reversibilità, reversibilità
  nl: nabestaandenpensioen, overlevingspensioen, Anw
  pl: renta rodzinna
  see: pension
  see it: superstiti
  broader: pension

early retirement:
  da: efterløn
  de: Vorruhestand, Frührente, Frührentner
  en: early retirement
  es: jubilación anticipada, prejubilación
  fr: retraite anticipée, préretraite
  it: prepensionamento, pensione anticipata, pensioni di anzianità
  nl: vervroegd pensioen, brugpensioen
  pl: wcześniejsza emerytura
  see: pension
  see it: quota 100, opzione donna, APE sociale
  broader: pension

child poverty:
  da: børnefattigdom
  de: Kinderarmut
  en: child poverty
  es: pobreza infantil
  fi: lapsiperheköyhyys
  fr: pauvreté infantile
  hu: gyermekszegénység
  it: povertà infantile, povertà minorile
  nl: kinderarmoede, kinderkansarmoede
  pl: ubóstwo dzieci
  sv: barnfattigdom
  see: poverty, social exclusion, poverty line
  broader: poverty

overindebtedness:
  de: Überschuldung
  en: overindebtedness
  es: sobreendeudamiento, familias endeudadas, sobreendeudados
  fr: surendettement
  it: sovraindebitamento
  nl: overmatige schuldenlast, problematische schulden
  pl: nadmierne zadłużenie
  see: debt counselling, debt
  broader: debt

meals on wheels:
  de: Essen auf Rädern, Mahlzeitendienst
  en: meals on wheels
  es: comida a domicilio
  fr: portage de repas
  it: pasti a domicilio, consegna pasti
  nl: maaltijdservice, maaltijden aan huis, maaltijdbedeling
  pl: dowóz posiłków, posiłki z dowozem
  see: home care
  broader: home care

telecare:
  de: Hausnotruf
  en: telecare
  es: teleasistencia, botón de emergencia, botón rojo
  fr: téléassistance
  it: telesoccorso, teleassistenza
  nl: personenalarmering
  pl: teleopieka
  see: home care
  broader: home care

sheltered workshop:
  de: Behindertenwerkstatt, geschützte Werkstätten
  en: sheltered workshop
  es: centro especial de empleo
  fr: atelier protégé
  it: laboratorio protetto
  nl: beschutte werkplaats, maatwerkbedrijf
  pl: zakład pracy chronionej, zakład aktywności zawodowej
  see: occupational centre, disability employment

occupational centre:
  de: Tagesförderstätte
  en: occupational centre
  es: centros ocupacionales, centro ocupacional
  fr: foyer occupationnel
  it: centro occupazionale
  nl: arbeidscentrum
  pl: warsztaty terapii zajęciowej
  see: sheltered workshop

children's home:
  bg: дом за деца
  cs: dětský domov
  de: Kinderheim, Waisenhaus, Heimerziehung
  en: children's home, orphanage
  es: orfanato, centros de menores, centros de protección de menores, acogimiento residencial
  fr: orphelinat
  hr: dječji dom
  hu: gyermekotthon
  it: orfanotrofio, comunità per minori, strutture per minori, comunità educative
  nl: weeshuis, kindertehuis
  pl: dom dziecka, domy dziecka, placówka opiekuńczo-wychowawcza
  ro: orfelinat
  sk: detský domov
  sl: dom za otroke
  see: children in care, foster care, child protection, child adoption
  broader: youth welfare

child abuse:
  de: Kindesmisshandlung
  el: κακοποίηση παιδιών
  en: child abuse
  es: maltrato infantil
  fr: maltraitance infantile
  it: maltrattamento di minori
  nl: kindermishandeling
  pl: krzywdzenie dzieci
  broader: violence
  see de: Kindeswohlgefährdung

severe disability:
  de: Schwerbehinderung, Schwerbehinderte
  en: severe disability
  es: discapacidad grave
  fr: handicap lourd
  it: disabilità grave
  nl: zware handicap
  pl: znaczny stopień niepełnosprawności
  see: disability
  broader: disability

intellectual disability:
  de: geistige Behinderung
  en: intellectual disability
  es: discapacidad intelectual
  fr: déficience intellectuelle
  it: disabilità intellettiva
  nl: verstandelijke beperking
  pl: niepełnosprawność intelektualna
  broader: disability

guide dog:
  de: Blindenhund
  en: guide dog
  es: perro guía
  fr: chien guide
  it: cane guida
  nl: geleidehond
  pl: pies przewodnik
  see: assistance dog
  broader: assistance dog

assistance dog:
  de: Assistenzhund
  en: assistance dog
  es: perro de asistencia
  fr: chien d'assistance
  it: cane da assistenza
  nl: hulphond
  pl: pies asystujący
  see: guide dog
  broader: dog

self-help group:
  de: Selbsthilfegruppe
  en: self-help group
  es: grupo de autoayuda
  fr: groupe d'entraide
  it: gruppo di auto aiuto
  nl: zelfhulpgroep
  pl: grupa samopomocowa

social enterprise:
  de: Sozialunternehmen
  en: social enterprise
  es: empresa social
  fr: entreprise sociale
  it: impresa sociale
  nl: sociale onderneming
  pl: przedsiębiorstwo społeczne
  see: social economy, social cooperative
  broader: company

social economy:
  de: Sozialwirtschaft
  en: social economy
  es: economía social
  fr: économie sociale
  it: economia sociale
  nl: sociale economie
  pl: ekonomia społeczna
  see: social enterprise

social cooperative:
  de: Sozialgenossenschaft
  en: social cooperative
  es: cooperativa social
  fr: coopérative sociale
  it: cooperativa sociale
  nl: sociale coöperatie
  pl: spółdzielnia socjalna
  see: social enterprise
  broader: social enterprise

social inclusion:
  de: soziale Teilhabe
  el: κοινωνική ένταξη
  en: social inclusion
  es: inclusión social, integración social
  fr: inclusion sociale
  it: inclusione sociale
  nl: sociale inclusie
  pl: włączenie społeczne
  see: integration of immigrants, social exclusion

Red Cross:
  de: Rotes Kreuz
  en: Red Cross
  es: Cruz Roja
  fr: Croix-Rouge
  it: Croce Rossa
  nl: Rode Kruis
  pl: Czerwony Krzyż
  broader: NGO

war veterans:
  de: Kriegsveteranen
  en: war veterans
  es: veteranos de guerra
  fr: anciens combattants
  it: reduci di guerra
  nl: oud-strijders
  pl: kombatanci

begging:
  de: Bettelei, Bettler
  en: begging, beggar
  es: mendicidad
  fr: mendicité
  it: accattonaggio
  nl: bedelarij
  pl: żebractwo

prostitution:
  de: Prostitution, Sexarbeit
  en: prostitution, sex work
  es: prostitución
  fr: prostitution
  it: prostituzione
  nl: prostitutie
  pl: prostytucja

early intervention:
  de: Frühförderung
  en: early intervention
  es: atención temprana
  fr: intervention précoce
  it: intervento precoce
  nl: vroegbegeleiding
  pl: wczesne wspomaganie rozwoju

baby changing table:
  de: Wickeltisch, Wickelraum
  en: baby changing table
  es: cambiador de bebés
  fr: table à langer
  it: fasciatoio
  nl: verschoontafel, luiertafel
  pl: przewijak
  see: public toilet

heating allowance:
  de: Heizkostenzuschuss
  el: επίδομα θέρμανσης
  en: heating allowance
  es: ayuda para calefacción
  fr: aide au chauffage
  it: bonus riscaldamento
  lt: kompensacija šildymui
  lv: pabalsts apkurei
  nl: verwarmingstoelage
  pl: dopłata do ogrzewania
  ro: ajutor pentru încălzire
  see: energy subsidy, solar subsidy, heating grant, renovation grant, energy poverty
  broader: social benefits

social tariff:
  de: Sozialtarif
  en: social tariff
  es: bono social
  fr: tarif social
  it: tariffa sociale
  nl: sociaal tarief
  pl: taryfa socjalna
  pt: tarifa social
  see: energy poverty

basic income:
  de: Grundeinkommen
  en: basic income
  es: renta básica
  fr: revenu de base
  it: reddito di base
  nl: basisinkomen
  pl: dochód podstawowy

social grocery:
  de: Sozialmarkt
  el: κοινωνικό παντοπωλείο
  en: social grocery
  es: economato social
  fr: épicerie solidaire
  hr: socijalna samoposluga
  it: emporio solidale
  nl: sociale kruidenier
  pl: sklep socjalny
  see: food bank, food aid, soup kitchen
  see de: Sozialkaufhaus
  broader: food bank

street outreach:
  de: Straßensozialarbeit, Streetwork
  en: street outreach
  es: educador de calle
  fr: éducateur de rue
  it: educativa di strada
  nl: straathoekwerk
  pl: streetworking
  broader: social services

care level:
  de: Pflegegrad, Pflegestufe
  en: care level, level of dependency
  es: grado de dependencia
  fr: niveau de dépendance
  it: grado di autosufficienza
  nl: zorgzwaarte
  pl: stopień niesamodzielności
  see: people needing care, nursing care

care insurance:
  de: Pflegeversicherung
  en: care insurance
  es: seguro de dependencia
  fr: assurance dépendance
  it: assicurazione di assistenza
  nl: verzekering langdurige zorg
  pl: ubezpieczenie pielęgnacyjne
  broader: social security

personal assistance:
  bg: личен асистент
  cs: osobní asistent
  de: persönliche Assistenz
  el: προσωπικός βοηθός, προσωπικός βοηθός ΑμεΑ
  en: personal assistance, personal assistant
  es: asistencia personal, asistente personal
  et: isiklik abistaja
  fi: henkilökohtainen apu
  fr: auxiliaire de vie
  hr: osobni asistent
  it: assistenza personale
  lt: asmeninis asistentas
  lv: asistents personai ar invaliditāti
  nl: persoonlijke assistentie
  pl: asystent osobisty
  pt: assistente pessoal
  ro: asistent personal
  sk: osobný asistent
  sl: osebna asistenca
  sv: personlig assistans
  see: informal carer

disability card:
  de: Behindertenausweis, Schwerbehindertenausweis
  en: disability card
  es: tarjeta de discapacidad, certificado de discapacidad
  fr: carte d'invalidité
  it: carta della disabilità
  nl: gehandicaptenkaart
  pl: orzeczenie o niepełnosprawności
  ro: certificat de handicap
  see: disability, disability benefit, disability pension

reduced mobility:
  de: mobilitätseingeschränkt
  en: reduced mobility
  es: movilidad reducida
  fi: liikuntarajoitteinen
  fr: mobilité réduite, PMR
  hu: mozgássérült
  it: mobilità ridotta
  nl: beperkte mobiliteit
  pl: ograniczona mobilność
  pt: mobilidade reduzida
  see: accessibility, disability, ramp, wheelchair user, wheelchair
  broader: disability

Braille:
  de: Blindenschrift, Braille
  en: Braille
  es: braille
  fr: braille
  it: braille
  nl: braille
  pl: alfabet Braille'a

active ageing:
  de: aktives Altern
  en: active ageing
  es: envejecimiento activo
  fr: vieillissement actif
  it: invecchiamento attivo
  nl: actief ouder worden
  pl: aktywne starzenie

university of the third age:
  cs: univerzita třetího věku
  de: Seniorenstudium
  en: university of the third age
  es: universidad de mayores
  fr: université du troisième âge
  it: università della terza età
  nl: seniorenuniversiteit
  pl: uniwersytet trzeciego wieku
  sk: univerzita tretieho veku
  see: adult education, evening school, retraining, adult education centre
  broader: adult education

voluntary service:
  de: Freiwilligendienst
  en: voluntary service
  es: servicio de voluntariado
  fr: service civique
  it: servizio civile
  nl: vrijwilligersdienst
  pl: służba wolontariacka
  see: volunteering
  see de: Zivildienst
  broader: volunteering

social cohesion:
  de: sozialer Zusammenhalt
  en: social cohesion
  es: cohesión social
  fr: cohésion sociale
  it: coesione sociale
  nl: sociale cohesie
  pl: spójność społeczna

deprived neighbourhood:
  de: benachteiligter Stadtteil
  en: deprived neighbourhood
  es: barrio vulnerable
  fr: quartier prioritaire
  it: quartiere svantaggiato
  nl: achterstandswijk
  pl: obszar zdegradowany
  see: urban regeneration, deprivation index

nursery fees:
  de: Kitagebühren, Elternbeiträge, Kinderbetreuungskosten
  en: nursery fees, childcare fees
  es: cuotas de guardería
  fr: tarifs de crèche
  it: rette asilo nido, rette nidi, tariffe nidi, tariffe asili nido, rette nido
  nl: ouderbijdrage
  pl: opłaty za przedszkole, opłaty za żłobek
  see: crèche, childcare subsidy
