# Living: housing, culture, tourism, sport, leisure, events, jobs, families.

housing:
  bg: жилище, жилищен фонд, жилища, жилищен, живеене, жилищни
  cs: bydlení, bytový fond, bytový, bydlet
  da: bolig, bo
  de: Wohnen, Wohnungswesen, Wohnraum
  el: στέγαση, κατοικία, κατοικίες, στεγαστικός
  en: housing, dwelling, housing stock, ?home, ?homes
  es: vivienda, viviendas, habitacional
  et: eluase, elamumajandus, eluruum, eluasemed, elamispind, elamine
  fi: asuminen, asuntokanta, asunnot, asua, asumisen
  fr: logement, habitat, logements, se loger, habitation, habitations
  ga: tithíocht, teaghais, tithe, teaghaise, áit chónaithe, tithíochta
  hr: stanovanje, stambeni fond, stambeni, stanovati
  hu: lakhatás, lakásállomány, lakásügy, lakni
  it: alloggio, abitazione, patrimonio abitativo, abitazioni, abitare, alloggi, abitativo
  lt: būstas, būsto fondas, gyvenamasis plotas
  lv: mājoklis, dzīvojamais fonds, dzīvošana
  mt: akkomodazzjoni residenzjali, djar, akkomodazzjoni, housing
  nl: huisvesting, wonen, woning, woningvoorraad, woningen, woongelegenheid
  pl: mieszkalnictwo, zasób mieszkaniowy, mieszkaniowy, mieszkać, lokale mieszkalne
  pt: habitação, alojamento familiar, habitações, habitacional
  ro: locuință, locuire, fond locativ, case și apartamente
  sk: bývanie, bytový fond, bytový, bývať
  sl: bivanje, stanovanjski sklad, stanovanjski, bivalni, stanovati
  sv: boende, bostad, bostadsbestånd, bostäder
  see: apartment, housing shortage, housing market, house building, rent, social housing, housing policy, place of residence
  see es: acceso a la vivienda
  see pt: crise da habitação, acesso à habitação

housing market:
  bg: жилищен пазар
  cs: trh s byty
  da: boligmarked
  de: Wohnungsmarkt
  el: αγορά κατοικίας
  en: housing market
  es: mercado de la vivienda
  et: eluasemeturg
  fi: asuntomarkkinat
  fr: marché du logement
  ga: margadh tithíochta
  hr: tržište stanova
  hu: lakáspiac
  it: mercato residenziale
  lt: būsto rinka
  lv: mājokļu tirgus
  mt: suq tad-djar
  nl: woningmarkt
  pl: rynek mieszkaniowy
  pt: mercado da habitação
  ro: piața locuințelor
  sk: trh s bývaním
  sl: stanovanjski trg
  sv: bostadsmarknad
  see: housing, real estate, property price, housing policy, housing shortage, house building, place of residence
  broader: real estate

house building:
  bg: жилищно строителство
  cs: bytová výstavba
  da: boligbyggeri
  de: Wohnungsbau
  el: κατασκευή κατοικιών
  en: house building, housing construction
  es: construcción de viviendas
  et: elamuehitus
  fi: asuntorakentaminen
  fr: construction de logements
  ga: tógáil tithe
  hr: stanogradnja
  hu: lakásépítés
  it: edilizia residenziale
  lt: būsto statyba
  lv: mājokļu būvniecība
  mt: bini tad-djar
  nl: woningbouw
  pl: budownictwo mieszkaniowe
  pt: construção de habitação
  ro: construcția de locuințe
  sk: bytová výstavba
  sl: stanovanjska gradnja
  sv: bostadsbyggande
  see: housing, housing completions, housing policy, housing market, housing shortage, place of residence
  broader: construction

apartment:
  bg: апартамент, квартира
  cs: byt, byty
  da: lejlighed, etagebolig
  de: Wohnung, Apartment
  el: διαμέρισμα
  en: apartment, ?flat
  es: piso, apartamento, pisos
  et: korter, korterid
  fi: asunto, huoneisto, kerrostaloasunto, kämppä
  fr: appartement
  ga: árasán, árasáin
  hr: ?stan, ?stanovi, stan za život
  hu: lakás, társasházi lakás, apartman, eladó lakás
  it: appartamento
  lt: butas, butai
  lv: dzīvoklis, dzīvokļi
  mt: appartament, flat, flats
  nl: appartement, ?flat
  pl: mieszkanie, mieszkania, ?lokal, apartament, mieszkań
  pt: apartamento, ?andar
  ro: apartament
  sk: byt, byty
  sl: stanovanje, stanovanja
  sv: lägenhet
  see: housing, rent, house, room
  broader: housing
  see bg: двустаен, блок, двустайни
  see cs: panelák, garsonek
  see da: ejerlejlighed, andelsbolig
  see de: Wohnungssuche, Eigentumswohnung, WG-Zimmer
  see et: toakorter
  see fi: asunnon etsintä, kaksio
  see fr: studios
  see hu: panellakás, szoba
  see it: bilocale, trilocale, attico
  see lt: kambarys
  see lv: istaba
  see mt: penthouse
  see nl: woning zoeken
  see pl: kawalerek
  see pt: T2, T1, kitchenette
  see ro: apartament două camere
  see sk: garsónka, panelák, garsónok
  see sl: blok
  see sv: bostadsrätt, söka lägenhet

house:
  bg: къща, еднофамилна къща
  cs: dům, rodinný dům, domy, domek, domku
  da: hus, enfamiliehus, villa, parcelhus
  de: Haus, Einfamilienhaus, Wohnhaus, Eigenheim, Häuser, Wohnhäuser
  el: σπίτι, μονοκατοικία, μονοκατοικίες
  en: house, single-family house, ?home, houses, detached house
  es: casa, vivienda unifamiliar, chalet, chalés
  et: maja, eramu, elamu, eramaja
  fi: talo, omakotitalo, pientalo, asuinrakennus, koti
  fr: maison, maison individuelle, pavillon
  ga: teach, teach aonteaghlaigh, tí
  hr: kuća, obiteljska kuća, kućica
  hu: ház, családi ház, otthon
  it: casa, casa unifamiliare, villetta
  lt: namas, gyvenamasis namas
  lv: māja, dzīvojamā māja, privātmāja, privātmājas
  mt: dar, dar residenzjali
  nl: huis, eengezinswoning, woonhuis, huizen, eigen woning
  pl: dom, dom jednorodzinny
  pt: casa, moradia, vivenda
  ro: casă, casă unifamilială
  sk: dom, rodinný dom, domček, domov na bývanie
  sl: hiša, enodružinska hiša, hišica
  sv: hus, småhus, villa
  see: housing, building, apartment, terraced house, detached house, semi-detached house
  see bg: вила
  see cs: vila
  see el: μεζονέτα
  see en: villa, bungalow
  see fr: villa, villas
  see ga: tithe ar díol, bungaló
  see hr: vila
  see it: villa
  see lt: kotedžas
  see mt: djar għall-bejgħ, maisonette
  see nl: villa
  see pt: sobrado
  see ro: vilă, duplex
  see sk: vila
  see sl: vila
  see sv: husköp

rent:
  bg: наем, наеми, под наем апартамент, квартира под наем
  cs: nájem, nájemné, pronájem bytu, byt k pronájmu, pronájem domu
  da: husleje, leje, lejebolig
  de: Miete, Mietwohnung, Mietpreis, Mieten
  el: ενοίκιο, ενοικίαση κατοικίας, ενοίκια, νοίκι, ενοικιαζόμενα, ενοικιαζόμενο διαμέρισμα
  en: rent, rental housing, rents, flat to rent
  es: alquiler, alquiler de vivienda, alquileres, alquiler de pisos, piso en alquiler, precio del alquiler
  et: üür, üürikorter, üürima, üüri, üürihind, üürihinnad
  fi: vuokra, vuokra-asunto, vuokra-asunnot, vuokrakämppä
  fr: loyer, location de logement, prix de location, louer un appartement, loyers
  ga: cíos, tithíocht ar cíos, cíosa
  hr: najam, najamnina, stanarina, najam stana, stan za najam, iznajmljivanje stana
  hu: bérleti díj, albérlet, lakbér, albérletek, bérlakás
  it: affitto, canone di locazione, locazione, affitti, affitto casa, case in affitto
  lt: nuoma, būsto nuoma, išnuomojamas butas
  lv: īre, īres maksa, īrēt dzīvokli, izīrē dzīvokli, izīrēt
  mt: kera, kiri ta' dar, kiri ta' appartament
  nl: huur, huurprijs, huurwoning, huurprijzen, huurhuis
  pl: czynsz, najem, wynajem mieszkania, wynajmować mieszkanie, mieszkanie do wynajęcia, najmu, stawki czynszu, czynsze najmu, ceny najmu
  pt: ?renda, arrendamento, arrendar casa, aluguel, casas para arrendar, alugar casa
  ro: chirie, închiriere locuință, apartamente de închiriat, chirie apartament, garsonieră de închiriat
  sk: nájom, nájomné, prenájom bytu, byt na prenájom, prenájom domu
  sl: najemnina, najem stanovanja, oddaja stanovanja, stanovanje za najem
  sv: hyra, hyresrätt, hyreslägenhet, hyran, hyresnivå
  see: housing, tenant, rent index, landlord, property price
  see bg: свободни квартири
  see da: lejebolig søges
  see sl: podnajemnik

tenant:
  bg: наемател
  cs: nájemník, nájemce
  da: lejer
  de: Mieter, Mieterhaushalt, Mietpartei
  el: ενοικιαστής
  en: tenant
  es: inquilino, arrendatario
  et: üürnik
  fi: vuokralainen, vuokralaisen
  fr: locataire
  ga: tionónta, tionóntaí
  hr: podstanar
  hu: bérlő
  it: inquilino, locatario
  lt: nuomininkas
  lv: īrnieks
  mt: kerrej, inkwilin
  nl: huurder
  pl: najemca, lokator
  pt: inquilino
  ro: chiriaș
  sk: nájomník, nájomca
  sl: najemnik
  sv: hyresgäst
  see: rent, landlord

rent index:
  bg: индекс на наемите
  cs: cenová mapa nájemného
  da: huslejeindeks
  de: Mietspiegel
  el: δείκτης ενοικίων
  en: rent index
  es: índice de alquileres
  et: üüriindeks
  fi: vuokraindeksi
  fr: indice des loyers
  ga: innéacs cíosa
  hr: indeks najamnina
  hu: lakbérindex
  it: indice degli affitti
  lt: nuomos kainų indeksas
  lv: īres cenu indekss
  mt: indiċi tal-kera
  nl: huurindex
  pl: indeks czynszów
  pt: índice de rendas
  ro: indicele chiriilor
  sk: index nájomného
  sl: indeks najemnin
  sv: hyresindex
  see: rent

social housing:
  bg: социални жилища, общински жилища, общинско жилище, общинска квартира
  cs: sociální bydlení, městský byt, obecní byt, sociální byty
  da: almen bolig, almene boliger, almennyttig bolig
  de: Sozialwohnung, sozialer Wohnungsbau, geförderter Wohnraum, Gemeindebau, Gemeindewohnung
  el: κοινωνική κατοικία, κοινωνική στέγαση, κοινωνική κατοικία ενοίκιο, προσιτή στέγη
  en: social housing, affordable housing, council housing, council flat, public housing
  es: vivienda social, vivienda protegida, VPO, pisos sociales, vivienda de protección oficial, VPP, vivienda pública, alquiler social, pisos protegidos
  et: sotsiaaleluruum, munitsipaaleluruum, sotsiaalkorter
  fi: kohtuuhintainen asuminen, ARA-asunto, kaupungin vuokra-asunnot, ARA-asunnot, kaupungin asunto, sosiaalinen asuntotuotanto
  fr: logement social, HLM, logements sociaux, RPLS
  ga: tithíocht shóisialta, tithíocht inacmhainne
  hr: socijalno stanovanje, priuštivo stanovanje, gradski stanovi, POS stanovi, socijalni stan
  hu: szociális bérlakás, önkormányzati lakás, megfizethető lakhatás, bérlakásprogram, bérlakásprogramok
  it: edilizia residenziale pubblica, casa popolare, alloggi popolari, case popolari, alloggio popolare, ERP alloggi, alloggi ERP
  lt: socialinis būstas, savivaldybės būstas
  lv: sociālais dzīvoklis, pašvaldības dzīvoklis
  mt: akkomodazzjoni soċjali, housing soċjali
  nl: sociale huurwoning, sociale huur, sociale woning, sociale woningbouw, sociale huisvesting, corporatiewoning
  pl: mieszkanie komunalne, budownictwo społeczne, TBS, mieszkanie socjalne, lokale socjalne, lokale komunalne
  pt: habitação social, habitação pública, renda acessível, habitações sociais, bairro social, renda apoiada, casas de renda acessível
  ro: locuință socială, locuințe sociale, locuințe ANL, cerere locuință socială
  sk: sociálne bývanie, nájomný byt, mestský byt, sociálny byt
  sl: neprofitno stanovanje, socialno stanovanje, občinsko stanovanje, stanovanjski sklad najem
  sv: allmännytta, social bostad, kommunal bostad, allmännyttan
  see: housing, rent, homelessness, housing association
  see cs: startovací byt
  see da: venteliste til bolig
  see de: WBS, Wohnberechtigungsschein
  see fr: demande de HLM
  see it: ALER
  see ro: ANL
  see sk: štartovací byt
  see sv: bostadskö
  broader: housing

real estate:
  bg: недвижим имот, недвижими имоти, ?имот
  cs: nemovitost, ?reality, realitní
  da: fast ejendom, ?ejendom
  de: Immobilie, Immobilienmarkt
  el: ακίνητο, ακίνητα
  en: real estate, property market, ?property
  es: bienes inmuebles, inmueble, ?propiedades
  et: kinnisvara, kinnisvaraturg, kinnisvaraturu
  fi: kiinteistö, kiinteistömarkkinat
  fr: immobilier, bien immobilier, immo
  ga: eastát réadach, réadmhaoin, maoin dhochorraithe
  hr: nekretnina, nekretnine, nekretninski
  hu: ingatlan, ingatlanpiac, ingatlanok
  it: ?immobile, immobiliare, mercato immobiliare, immobiliari
  lt: nekilnojamasis turtas, ?NT
  lv: nekustamais īpašums, nekustamie īpašumi
  mt: proprjetà immobbli, immobbli, proprjetà, real estate
  nl: vastgoed, onroerend goed, immo
  pl: nieruchomość, nieruchomości, rynek nieruchomości
  pt: imóvel, imobiliário, mercado imobiliário, imóveis
  ro: imobiliare, bun imobil, proprietate imobiliară
  sk: nehnuteľnosť, nehnuteľnosti, ?reality, realitný
  sl: nepremičnina, nepremičnine, nepremičninski
  sv: fastighet, fastighetsmarknad
  see: property price, cadastre, housing, real estate agency, property listing, property sales
  see da: købe hus, købe bolig
  see el: αγορά σπιτιού
  see fi: talon osto, Oikotie
  see ga: Daft
  see nl: huis verkopen
  see pl: deweloper mieszkaniowy
  see sv: köpa hus, köpa bostad, Hemnet

real estate agency:
  bg: агенция за имоти, брокер, агенция недвижими
  cs: realitní kancelář, realitka, makléř, realitní makléř
  da: ejendomsmægler
  de: Makler, Immobilienmakler
  el: μεσιτικό γραφείο, μεσίτης, κτηματομεσίτης
  en: estate agent, realtor, real estate agency
  es: inmobiliaria, agente inmobiliario, agencia inmobiliaria
  et: maakler, kinnisvarabüroo, kinnisvaramaakler
  fi: kiinteistönvälitys, kiinteistönvälittäjä
  fr: agence immobilière, agent immobilier
  ga: gníomhaire eastáit, gníomhairí eastáit, ceantálaí
  hr: agencija za nekretnine, agent za nekretnine
  hu: ingatlanos, ingatlanközvetítő
  it: agenzia immobiliare, agente immobiliare
  lt: NT brokeris, nekilnojamojo turto agentūra, NT agentūra
  lv: mākleris, nekustamo īpašumu aģentūra
  mt: sensar, estate agent
  nl: makelaar, vastgoedmakelaar
  pl: agencja nieruchomości, biuro nieruchomości, pośrednik nieruchomości, pośrednicy nieruchomości
  pt: imobiliária, agente imobiliário
  ro: agenție imobiliară
  sk: realitka, realitná kancelária, maklér
  sl: nepremičninska agencija, nepremičninski agent
  sv: mäklare, fastighetsmäklare
  see: real estate

property price:
  bg: цени на имоти, цени на жилища, цена на апартамент, цена на къща, цена на квадрат
  cs: ceny nemovitostí, ceny bytů, cena domu, cena pozemku
  da: boligpriser, ejendomspriser, huspriser, kvadratmeterpris
  de: Immobilienpreise, Kaufpreise, Grundstückspreise, Hauspreise, Wohnungspreise
  el: τιμές ακινήτων, τιμές σπιτιών, τιμές κατοικιών
  en: property price, house prices, property value, price of houses
  es: precio de la vivienda, precio de los pisos, precio de casas, precio m2
  et: kinnisvara hind, kinnisvarahinnad, korterite hinnad, ruutmeetri hind
  fi: asuntojen hinnat, kiinteistöjen hinnat, asuntojen neliöhinnat, neliöhinta, asuntohinnat
  fr: prix immobilier, prix des logements, valeurs foncières, DVF, prix au m2, prix des maisons
  ga: praghsanna tithe, praghas tí, luach maoine
  hr: cijene nekretnina, cijene stanova, cijena kuće, cijena zemljišta, cijena kvadrata
  hu: ingatlanárak, lakásárak, lakásárindex, négyzetméterár
  it: prezzi delle case, quotazioni immobiliari, valori immobiliari, prezzo al mq, OMI
  lt: būsto kainos, nekilnojamojo turto kainos, NT kainos, butų kainos, butų kainų
  lv: nekustamā īpašuma cenas, mājokļu cenas, dzīvokļu cenas, māju cenas
  mt: prezzijiet tal-proprjetà, prezzijiet tad-djar, prezz ta' appartament
  nl: huizenprijzen, woningprijs, huizenprijs, woningprijzen, vastgoedprijzen
  pl: ceny mieszkań, ceny nieruchomości, ceny domów, cena za metr, cena działki
  pt: preço da habitação, preços das casas, preço dos imóveis, preço por m2
  ro: prețul locuințelor, prețuri imobiliare, preț apartamente, preț case, prețuri apartamente, preț pe metru pătrat
  sk: ceny nehnuteľností, ceny bytov, cena domu, cena pozemku
  sl: cene nepremičnin, cene stanovanj, cena hiše, cena parcele, cena na kvadrat
  sv: bostadspriser, fastighetspriser, huspriser, lägenhetspriser, villapriser
  see: real estate, cadastral value, land value, property valuation, rent, property sales, price per square metre
  see et: maa hindamine
  see nl: WOZ

household:
  bg: домакинство, домакинства
  cs: domácnost, domácnosti
  da: husstand, husholdning
  de: ?Haushalt, Privathaushalt, ?Haushalte
  el: νοικοκυριό, νοικοκυριά
  en: household, households
  es: ?hogar, hogares, unidad familiar, unidades familiares
  et: leibkond, leibkonnad
  fi: kotitalous, asuntokunta, kotitaloudet, ruokakunta
  fr: ?ménage, ménages, ?foyers
  ga: líon tí, líonta tí
  hr: kućanstvo, domaćinstvo, kućanstava
  hu: háztartás, háztartások
  it: nucleo familiare, famiglie residenti, nuclei familiari
  lt: namų ūkis, namų ūkiai
  lv: mājsaimniecība, mājsaimniecības
  mt: unità domestika, familji residenti
  nl: huishouden, huishoudens, ?gezinnen
  pl: gospodarstwo domowe, gospodarstwa domowe
  pt: agregado familiar, agregados domésticos, domicílio
  ro: gospodărie, gospodării, menaj
  sk: domácnosť, domácnosti
  sl: gospodinjstvo, gospodinjstva, gospodinjstev
  sv: hushåll
  see: family, population, housing, household size
  see fr: foyer fiscal

student housing:
  bg: студентско общежитие, общежитие, общежития, квартира за студенти
  cs: kolej, ubytování studentů, studentské koleje, ubytování pro studenty
  da: studiebolig, kollegium, ungdomsbolig, kollegier, kollegieværelse
  de: Studentenwohnheim, Studierendenwohnheim, Studentenwohnung, Wohnheim, Studentenzimmer, Studentenbude, Studentenbuden, Wohnheimplätze, Wohnheimplatz
  el: φοιτητική εστία, φοιτητική στέγη, φοιτητικές εστίες, φοιτητικά δωμάτια
  en: student housing, student accommodation, halls of residence, student flat, dorm, student room, student dormitory
  es: residencia universitaria, colegio mayor, piso de estudiantes, residencias de estudiantes, habitación para estudiantes
  et: ühiselamu, üliõpilaselamu, ühika
  fi: opiskelija-asunto, opiskelija-asuntola, opiskelija-asunnot, soluasunto, soluasunnon
  fr: résidence universitaire, logement étudiant, cité universitaire, logement Crous, chambre étudiante, colocation étudiante
  ga: lóistín mac léinn
  hr: studentski dom, studentski smještaj, soba za studente
  hu: kollégium, diákszálló, kollégiumok, diákotthon, diákalbérlet, diákalbérletek
  it: residenza universitaria, studentato, alloggio per studenti, stanza per studenti, studentati, posto letto studenti, case per studenti
  lt: studentų bendrabutis, bendrabutis, bendrabučiai
  lv: studentu kopmītnes, kopmītnes, dienesta viesnīca, kojas
  mt: akkomodazzjoni għall-istudenti
  nl: studentenhuisvesting, studentenkamer, kot, studentenhuis, studentenhuizen
  pl: akademik, dom studencki, mieszkanie dla studentów, stancja, stancje
  pt: residência universitária, residência de estudantes, quarto para estudantes, alojamento estudantil, república de estudantes
  ro: cămin studențesc, cazare studenți, cămine studențești, chirie pentru studenți, loc la cămin
  sk: internát, študentský domov, ubytovanie pre študentov
  sl: študentski dom, študentski domovi, soba za študente
  sv: studentbostad, studentlägenhet, studentrum, studentbostäder, studentkorridor
  see: student, housing, student services
  broader: housing
  see fi: HOAS
  see sl: dijaški dom

smart home:
  bg: умен дом, домашна автоматизация, smart home, интелигентен дом
  cs: chytrá domácnost, domácí automatizace, smart home
  da: intelligent hjem, smart home, hjemmeautomatisering
  de: Smart Home, Hausautomation, intelligentes Wohnen, Smarthome, intelligentes Zuhause
  el: έξυπνο σπίτι, οικιακός αυτοματισμός, smart home
  en: smart home, home automation, smart house, domotics
  es: hogar inteligente, domótica, casa inteligente, casa domótica
  et: tark kodu, kodu automaatika, smart home, targa kodu lahendus
  fi: älykoti, kotiautomaatio, älykodit, älytalo
  fr: maison intelligente, domotique, maison connectée, objets domotiques
  ga: teach cliste
  hr: pametni dom, pametna kuća, smart home
  hu: okosotthon, otthonautomatizálás, okos otthon, okosház
  it: casa intelligente, domotica, casa smart, casa domotica, smart home
  lt: išmanieji namai, namų automatizavimas, smart home
  lv: viedā māja, viedais mājoklis, smart home
  mt: dar intelliġenti, smart home
  nl: slim huis, domotica, smart home, slimme woning, huisautomatisering
  pl: inteligentny dom, automatyka domowa, smart home
  pt: casa inteligente, domótica
  ro: casă inteligentă, domotică, smart home
  sk: inteligentná domácnosť, inteligentný dom, smart home, smart domácnosť
  sl: pametni dom, pametna hiša, smart home
  sv: smart hem, hemautomation, smarta hemmet
  see: house, sensor

culture:
  bg: култура, културен, културни
  cs: kultura, kulturní
  da: kultur, kulturel, kulturliv
  de: Kultur, kulturell, Kulturangebote
  el: πολιτισμός, πολιτιστικός, πολιτιστικά, κουλτούρα
  en: culture, cultural, cultural life, arts and culture
  es: cultura, cultural
  et: kultuur, kultuuriline, kultuurilise
  fi: kulttuuri, kulttuuritarjonta
  fr: culture, culturel, vie culturelle
  ga: cultúr, cultúrtha, cultúir
  hr: kultura, kulturni
  hu: kultúra, kulturális, közművelődés, kultúrai
  it: cultura, culturale
  lt: kultūra, kultūrinis
  lv: kultūra
  mt: kultura, kulturali
  nl: cultuur, cultureel
  pl: kultura, kulturalny
  pt: cultura, cultural
  ro: cultură, cultural
  sk: kultúra, kultúrny
  sl: kultura, kulturni
  sv: kultur, kulturell, kulturliv
  see: cultural heritage, cultural event, cultural centre, cultural institution, museum, event, cultural calendar

cultural institution:
  bg: културна институция
  cs: kulturní instituce
  da: kulturinstitution
  de: Kultureinrichtung, Kulturstätte, Kulturstätten
  el: πολιτιστικός φορέας
  en: cultural institution, cultural venue
  es: equipamiento cultural, equipamientos culturales
  et: kultuuriasutus, kultuuriasutused
  fi: kulttuurilaitos, kulttuurilaitoksen
  fr: équipement culturel
  ga: institiúid chultúrtha
  hr: ustanova u kulturi
  hu: kulturális intézmény
  it: istituzione culturale, luoghi della cultura
  lt: kultūros įstaiga
  lv: kultūras iestāde
  mt: istituzzjoni kulturali
  nl: culturele instelling, cultuurlocatie
  pl: instytucja kultury, instytucje kultury
  pt: equipamento cultural
  ro: instituție de cultură
  sk: kultúrna inštitúcia
  sl: kulturna ustanova
  sv: kulturinstitution
  see: culture, museum, theatre, library, cultural event, cultural centre

cultural heritage:
  bg: културно наследство, културни ценности, недвижими културни ценности
  cs: kulturní dědictví, památková péče, památkový
  da: kulturarv, bevaringsværdig
  de: Kulturerbe, Denkmalschutz, Kulturgut, Denkmalpflege
  el: πολιτιστική κληρονομιά
  en: cultural heritage, heritage protection, ?heritage, heritage site
  es: patrimonio cultural, patrimonio histórico, ?patrimonio, patrimonio artístico, patrimonio arquitectónico, ?BIC
  et: kultuuripärand, muinsuskaitse, kultuuripäranna
  fi: kulttuuriperintö, rakennussuojelu, kulttuuriperinnön
  fr: patrimoine culturel, ?patrimoine, protection du patrimoine, patrimoine bâti
  ga: oidhreacht chultúrtha, oidhreacht, oidhreachta
  hr: kulturna baština, kulturno dobro, baština, konzervatorski
  hu: kulturális örökség, örökségvédelem, műemlékvédelem, örökségvédelmi, műemlékvédelmi
  it: patrimonio culturale, beni culturali, patrimonio artistico, patrimonio storico
  lt: kultūros paveldas, paveldosauga
  lv: kultūras mantojums, kultūrvēsturiskais mantojums
  mt: wirt kulturali, patrimonju kulturali
  nl: cultureel erfgoed, erfgoed, monumentenzorg
  pl: dziedzictwo kulturowe, ochrona zabytków, dziedzictwo
  pt: patrimônio cultural, patrimônio, património histórico
  ro: patrimoniu cultural, moștenire culturală, ?patrimoniu, patrimoniul cultural, bunuri de patrimoniu
  sk: kultúrne dedičstvo, pamiatková starostlivosť, pamiatkový
  sl: kulturna dediščina, varstvo dediščine, dediščina, spomeniško varstvo
  sv: kulturarv, kulturmiljö, kulturmiljövård
  see: monument, museum, archaeology
  see bg: НИНКН
  see cs: památkář
  see it: soprintendenza
  see sk: pamiatkar

monument:
  bg: паметник на културата, исторически паметник, паметници
  cs: památka, kulturní památka, památek, kulturních památek
  da: fredet bygning, fortidsminde, monument, fredede bygninger
  de: Denkmal, Baudenkmal, Kulturdenkmal, denkmalgeschützt, Denkmäler, Denkmalliste, denkmalgeschützte Gebäude, denkmalgeschützte Häuser
  el: μνημείο, διατηρητέο κτίριο, διατηρητέα
  en: monument, listed building, historic building, historic monuments, listed buildings
  es: monumento, bien de interés cultural, edificio histórico, monumental, monumentos históricos, bienes de interés cultural, edificios protegidos, edificios catalogados, bienes catalogados
  et: mälestis, kultuurimälestis, mälestised, monument, monumendid, kultuurimälestised
  fi: suojeltu rakennus, muinaisjäännös, muinaisjäännöksen
  fr: monument, monument historique, bâtiment classé, monuments classés, immeubles protégés
  ga: séadchomhartha, foirgneamh stairiúil, déanmhas cosanta, séadchomharthaí
  hr: spomenik, spomenik kulture, spomenici, zaštićena baština
  hu: műemlék, műemlékek
  it: monumento, edificio storico, bene vincolato, edifici storici, monumentale, beni architettonici, beni vincolati, edifici vincolati, immobili vincolati, vincoli monumentali, beni tutelati
  lt: paminklas, kultūros vertybė
  lv: piemineklis, kultūras piemineklis
  mt: monument, bini storiku, binja skedata
  nl: monument, rijksmonument, beschermd gebouw, onroerend erfgoed, beschermd monument
  pl: zabytek, rejestr zabytków, zabytki, zabytków, zabytkowy, obiekty zabytkowe
  pt: monumento, imóvel classificado, edifício histórico, monumental, monumento nacional
  ro: monument, monument istoric, clădire istorică, clădiri istorice
  sk: pamiatka, kultúrna pamiatka, pamiatok, kultúrnych pamiatok
  sl: spomenik, kulturni spomenik
  sv: byggnadsminne, kulturminne, monument, K-märkt
  see: cultural heritage, castle, sights, memorial, heritage register, historic house
  broader: cultural heritage
  see mt: tempji

memorial:
  bg: паметник, монумент
  cs: pomník, památník
  da: mindesmærke
  de: Gedenkstätte, Mahnmal
  el: μνημείο πεσόντων
  en: memorial, memorial site
  es: monumento conmemorativo, ?memorial
  et: mälestusmärk
  fi: muistomerkki, monumentti
  fr: mémorial
  ga: leacht, leachta
  hr: spomen-obilježje
  hu: emlékmű, emlékművek, emlékhely
  it: monumento commemorativo, memoriale
  lt: memorialas
  lv: piemiņas vieta
  mt: mafkar
  nl: gedenkteken, gedenkplaats
  pl: pomnik, miejsce pamięci
  pt: memorial
  ro: monument comemorativ, memorial
  sk: pomník, pamätník, pamätníci
  sl: obeležje
  sv: minnesmärke
  see: monument, war memorial, commemorative plaque
  broader: monument

museum:
  bg: музей, музеи, музеен, музейни
  cs: muzeum, muzejní
  da: museum, museer
  de: Museum, Museen
  el: μουσείο, μουσειακός
  en: museum
  es: museo, museístico
  et: muuseum
  fi: museo
  fr: musée, muséum
  ga: músaem, iarsmalann, músaeim, iarsmalanna, iarsmalainne
  hr: muzej, muzejski
  hu: múzeum, múzeumok
  it: museo, museale
  lt: muziejus
  lv: muzejs
  mt: mużew
  nl: museum, musea
  pl: muzeum, muzea, muzealny
  pt: museu, museus, museológico
  ro: muzeu, muzee, muzeul, muzeal
  sk: múzeum, múzeá, múzejný
  sl: muzej, muzejski
  sv: museum, museer, museet
  see: exhibition, cultural heritage, museum object, museum collection, art
  see et: muuseumipilet, muuseumipileti
  see mt: Heritage Malta
  broader: cultural institution

museum collection:
  bg: музейна колекция
  cs: muzejní sbírka, muzejních sbírek
  da: museumssamling
  de: Museumssammlung
  el: συλλογή μουσείου
  en: museum collection
  es: colección de museo
  et: muuseumikogu
  fi: museokokoelma
  fr: collection de musée
  ga: bailiúchán músaeim
  hr: muzejska zbirka
  hu: múzeumi gyűjtemény
  it: collezione museale
  lt: muziejaus rinkinys
  lv: muzeja krājums
  mt: kollezzjoni tal-mużew
  nl: museumcollectie
  pl: zbiory muzealne
  pt: coleção de museu
  ro: colecție muzeală
  sk: zbierka múzea
  sl: muzejska zbirka
  sv: museisamling
  see: museum, museum object

exhibition:
  bg: изложба, експозиция
  cs: výstava, expozice
  da: udstilling, udstille
  de: Ausstellung
  el: έκθεση τέχνης
  en: exhibition
  es: ?exposición, exposición de arte
  et: näitus, näitused, kunstinäitus, kunstinäitused
  fi: näyttely, taidenäyttely
  fr: exposition artistique, ?exposition, expo
  ga: taispeántas, taispeántais
  hr: izložba
  hu: kiállítás, kiállítani, tárlat, tárlatok
  it: ?mostra, mostra d'arte, ?esposizione, mostre
  lt: paroda
  lv: izstāde, izstāžu
  mt: wirja, esibizzjoni
  nl: tentoonstelling, expositie, exposeren, exposities
  pl: wystawa, ?ekspozycja
  pt: exposição, exposições, exposição de arte, ?mostra
  ro: expoziție, expoziții
  sk: výstava, expozícia, expozícií
  sl: razstava
  sv: utställning, ställa ut
  see: museum, art, event, art gallery, exhibition space
  see cs: vernisáž
  see da: fernisering
  see fr: vernissage
  see hr: otvorenje izložbe
  see pl: wernisaż
  see ro: vernisaj
  see sk: vernisáž
  see sl: otvoritev razstave
  see sv: vernissage
  broader: cultural event

art gallery:
  bg: художествена галерия, галерия
  cs: galerie
  da: galleri, kunsthal
  de: Galerie, Kunsthalle, Kunstgalerie
  el: πινακοθήκη, γκαλερί, γκαλερί τέχνης
  en: gallery, art gallery
  es: galería, sala de exposiciones, galería de arte
  et: galerii, kunstigalerii
  fi: galleria, galleriat
  fr: galerie, salle d'exposition, galerie d'art
  ga: gailearaí, dánlann, gailearaithe, dánlainne, dánlanna
  hr: galerija
  hu: galéria, galériák, műcsarnok
  it: ?galleria, pinacoteca, gallerie d'arte, galleria d'arte
  lt: galerija
  lv: galerija
  mt: gallerija
  nl: galerie, galeries, kunstgalerie
  pl: ?galeria, galeria sztuki
  pt: galeria, galeria de arte
  ro: galerie de artă, ?galerie
  sk: galéria, galérií
  sl: galerija
  sv: galleri, konsthall
  see: exhibition, exhibition space, art
  broader: cultural institution

art:
  bg: изкуство, художествен
  cs: umění, umělecké dílo, umělecký
  da: kunst, kunstværk
  de: ?Kunst, Kunstwerk, Bildende Kunst
  el: τέχνη, έργο τέχνης
  en: art, artwork, fine art
  es: arte, obra de arte, bellas artes
  et: kunst, kunstiteos, kunstiteosed
  fi: taide, taideteos, kuvataide, taiteen
  fr: œuvre d'art, beaux-arts, arts
  ga: ealaín, saothar ealaíne, ealaíne
  hr: umjetnost, umjetničko djelo, umjetnički
  hu: művészet, műalkotás, művészeti
  it: arte, opera d'arte
  lt: menas, meno kūrinys, dailė
  lv: māksla, mākslas darbs
  mt: arti, xogħol tal-arti
  nl: kunst, ?kunstwerk
  pl: ?sztuka, dzieło sztuki, artystyczny
  pt: arte, obra de arte, ?artes, artes plásticas
  ro: artă, operă de artă, arte
  sk: umenie, umelecké dielo, umelecký
  sl: umetnost, umetniško delo, umetniški
  sv: konst, konstverk
  see: museum, exhibition, artist, painting, public art, fine art painter, art gallery
  see pl: obraz olejny

artist:
  bg: художник, художници
  cs: umělec, umělci
  da: kunstner
  de: Künstler, Künstlerin
  el: καλλιτέχνης
  en: artist
  es: artista
  et: kunstnik
  fi: taiteilija
  fr: artiste
  ga: ealaíontóir, ealaíontóirí
  hr: umjetnik, umjetnici
  hu: művész
  it: artista
  lt: menininkas, dailininkas
  lv: mākslinieks
  mt: artist
  nl: kunstenaar, artiest
  pl: artysta, artyści
  pt: artista
  ro: artist
  sk: umelec, umelci
  sl: umetnik
  sv: konstnär, konstnärer
  see: art, painting, fine art painter

public art:
  bg: изкуство в публичното пространство
  cs: umění ve veřejném prostoru
  da: kunst i det offentlige rum
  de: Kunst im öffentlichen Raum, Kunstwerke im öffentlichen Raum
  el: δημόσια τέχνη
  en: public art
  es: arte público
  et: avaliku ruumi kunst, monumentaalkunst, monumentaalkunsti
  fi: julkinen taide
  fr: art dans l'espace public
  ga: ealaín phoiblí
  hr: umjetnost u javnom prostoru
  hu: köztéri alkotás
  it: arte pubblica
  lt: menas viešosiose erdvėse
  lv: publiskā māksla
  mt: arti pubblika
  nl: kunst in de openbare ruimte
  pl: sztuka w przestrzeni publicznej
  pt: arte pública
  ro: artă publică
  sk: umenie vo verejnom priestore
  sl: javna plastika
  sv: offentlig konst
  see: art, monument, street art, sculpture, mural, sculptor
  see mt: vara
  broader: art

sculpture:
  bg: скулптура, статуя
  cs: socha
  da: skulptur, statue
  de: Skulptur, Statue, Standbild
  el: γλυπτό, άγαλμα, γλυπτική
  en: sculpture, statue
  es: escultura, estatua
  et: skulptuur, kuju
  fi: veistos, patsas, patsaat, veistokset
  fr: sculpture, statue
  ga: dealbh, dealbha
  hr: skulptura, kip
  hu: szobor, szobrok, köztéri szobor
  it: scultura, statua
  lt: skulptūra, statula
  lv: skulptūra, tēlniecība, statuja
  mt: skultura, statwa
  nl: beeldhouwwerk, standbeeld, sculptuur
  pl: rzeźba, posąg
  pt: escultura, estátua
  ro: sculptură, statuie
  sk: socha
  sl: kip, skulptura
  sv: skulptur, staty
  see: public art, mural, sculptor, street art
  broader: art

library:
  bg: библиотека, библиотечен, библиотечни
  cs: knihovna, knihovní, knihoven
  da: bibliotek, folkebibliotek
  de: Bibliothek, Bücherei, Stadtbibliothek, Stadtbücherei
  el: βιβλιοθήκη, δημόσια βιβλιοθήκη
  en: library, public library
  es: biblioteca, biblioteca pública
  et: raamatukogu, rahvaraamatukogu
  fi: kirjasto, kirjastot
  fr: bibliothèque, médiathèque
  ga: leabharlann, leabharlann phoiblí, leabharlanna, leabharlainne
  hr: knjižnica, gradska knjižnica, biblioteka
  hu: könyvtár, közkönyvtár
  it: biblioteca, biblioteca comunale, biblioteche
  lt: biblioteka, viešoji biblioteka
  lv: bibliotēka, publiskā bibliotēka
  mt: librerija, librerija pubblika
  nl: bibliotheek, openbare bibliotheek, bieb
  pl: biblioteka, biblioteka publiczna, biblioteczny
  pt: biblioteca, biblioteca municipal
  ro: bibliotecă, bibliotecă publică
  sk: knižnica, verejná knižnica
  sl: knjižnica, splošna knjižnica, knjižničen
  sv: bibliotek, folkbibliotek, biblioteket
  see: book, archive, library loan, librarian, public bookcase
  broader: cultural institution
  see mt: librar

book:
  bg: книга, книги, книжен, книжни
  cs: kniha, knihy, knížka, knížek
  da: bog, bøger
  de: Buch, Bücher
  el: βιβλίο, βιβλία
  en: book, books
  es: libro, libros
  et: raamat, raamatud
  fi: kirja, kirjat
  fr: ?livre, livres, bouquin
  ga: leabhar, leabhair
  hr: knjiga, knjige, knjižni
  hu: könyv, könyvek
  it: libro, libri
  lt: knyga, knygos
  lv: grāmata, grāmatas
  mt: ktieb, kotba
  nl: boek, ?boeken
  pl: książka, książki, książek
  pt: livro, livros
  ro: carte
  sk: kniha, knihy, knižka, knižiek
  sl: knjiga, knjige, knjižni
  sv: bok, böcker
  see: library, publishing house, bookshop, fiction, literature, bibliographic data, novel
  see es: leer libros
  see pt: leitura de livros

publishing house:
  bg: издателство
  cs: nakladatelství
  da: forlag
  de: Verlag
  el: εκδότης, εκδόσεις βιβλίων, εκδοτικός οίκος
  en: publisher, publishing house
  es: editorial
  et: kirjastus
  fi: kustantaja, kustantamo
  fr: édition de livres, ?édition, maison d'édition
  ga: foilsitheoir leabhar, foilsitheoir, foilsitheoirí
  hr: nakladnik, nakladništvo
  hu: könyvkiadó
  it: casa editrice, editoria
  lt: leidykla
  lv: izdevniecība
  mt: pubblikatur
  nl: uitgeverij, uitgever
  pl: wydawnictwo
  pt: editora
  ro: editură
  sk: vydavateľstvo
  sl: založba
  sv: bokförlag, förlag
  see: book, bookshop, novel

bookshop:
  bg: книжарница
  cs: knihkupectví
  da: boghandel, boghandler
  de: Buchhandlung, Buchladen
  el: βιβλιοπωλείο
  en: bookshop, bookstore
  es: librería
  et: raamatupood, raamatupoe, raamatupoodi
  fi: kirjakauppa
  fr: librairie
  ga: siopa leabhar
  hr: knjižara
  hu: könyvesbolt, könyvesboltok
  it: ?libreria
  lt: knygynas
  lv: grāmatnīca
  mt: bookshop
  nl: boekhandel, boekwinkel
  pl: księgarnia
  pt: livraria
  ro: librărie
  sk: kníhkupectvo
  sl: knjigarna
  sv: bokhandel, bokaffär
  see: book, publishing house, novel
  broader: shop

literature:
  bg: литература, литературен
  cs: literatura, literární
  da: litteratur
  de: ?Literatur
  el: λογοτεχνία
  en: literature
  es: literatura, literario
  et: ilukirjandus, kirjandus
  fi: kirjallisuus, kirjallisuuden
  fr: littérature, littéraire
  ga: litríocht
  hr: književnost, književni
  hu: szépirodalom, irodalom, szépirodalmi
  it: letteratura, letterario
  lt: literatūra
  lv: literatūra
  mt: letteratura
  nl: literatuur
  pl: literatura, literacki, literackiego
  pt: literatura, literário
  ro: literatură, literar
  sk: literatúra, literárny
  sl: književnost, literaren
  sv: litteratur
  see: book, fiction, writer, poetry, library, poet, novel
  see ga: gearrscéal
  see hr: pjesme i proza
  see sl: pesmi in proza

writer:
  bg: писател
  cs: spisovatel
  da: forfatter
  de: Schriftsteller, Autor, Schriftstellerin
  el: συγγραφέας, συγγραφείς
  en: writer
  es: escritor, ?autor
  et: kirjanik
  fi: kirjailija
  fr: écrivain, ?auteur
  ga: scríbhneoir
  hr: ?pisac, pisci
  hu: író
  it: scrittore, ?autore
  lt: rašytojas
  lv: rakstnieks
  mt: kittieb
  nl: schrijver, auteur
  pl: pisarz, ?autor
  pt: escritor
  ro: scriitor
  sk: spisovateľ
  sl: pisatelj
  sv: författare, författarinna
  see: literature, poetry, poet, novel

poetry:
  bg: поезия, стихове, стихотворение
  cs: poezie, básně, báseň
  da: digt, poesi
  de: Dichtung, Gedichte, Lyrik, Gedicht
  el: ποίηση, ποίημα
  en: poetry, poem
  es: poesía, poema
  et: luule, luuletus
  fi: runous, runo, runouksen
  fr: poésie, poème
  ga: filíocht, dán
  hr: poezija
  hu: költészet, vers
  it: poesia
  lt: poezija, eilėraščiai
  lv: dzeja, dzejoļi
  mt: poeżija
  nl: poëzie, gedicht
  pl: poezja, ?wiersz
  pt: poesia
  ro: poezie
  sk: poézia, básne, báseň, poézií
  sl: poezija
  sv: poesi, dikter
  see: literature, poet, writer, novel
  broader: literature

bibliographic data:
  bg: библиографски данни, библиография
  cs: bibliografie, bibliografická data
  da: bibliografiske data
  de: bibliografische Daten, Bibliografie
  el: βιβλιογραφικά δεδομένα, βιβλιογραφία
  en: bibliographic data, bibliography
  es: datos bibliográficos, bibliografía
  et: bibliograafilised andmed, bibliograafia
  fi: bibliografiset tiedot, bibliografia
  fr: données bibliographiques, notice bibliographique
  ga: sonraí bibleagrafacha
  hr: bibliografski podaci, bibliografija
  hu: bibliográfiai adatok, bibliográfia, bibliográfiai
  it: dati bibliografici, bibliografia
  lt: bibliografiniai duomenys, bibliografija
  lv: bibliogrāfiskie dati, bibliogrāfija
  mt: data biblijografika
  nl: bibliografische gegevens, bibliografie
  pl: dane bibliograficzne, bibliografia
  pt: dados bibliográficos, bibliografia
  ro: date bibliografice, bibliografie
  sk: bibliografické údaje, bibliografia, bibliografií
  sl: bibliografski podatki, bibliografija
  sv: bibliografiska data, bibliografi
  see: library, book, library catalogue, ISBN

library catalogue:
  bg: библиотечен каталог
  cs: knihovní katalog
  da: bibliotekskatalog
  de: Bibliothekskatalog
  el: κατάλογος βιβλιοθήκης
  en: library catalogue
  es: catálogo de biblioteca
  et: raamatukogu kataloog
  fi: kirjastoluettelo
  fr: catalogue de bibliothèque
  ga: catalóg leabharlainne
  hr: knjižnični katalog
  hu: könyvtári katalógus
  it: catalogo bibliografico
  lt: bibliotekos katalogas
  lv: bibliotēkas katalogs
  mt: katalgu tal-librerija
  nl: bibliotheekcatalogus
  pl: katalog biblioteczny
  pt: catálogo de biblioteca
  ro: catalog de bibliotecă
  sk: knižničný katalóg
  sl: knjižnični katalog
  sv: bibliotekskatalog
  see: bibliographic data, ISBN
  broader: bibliographic data

ISBN:
  bg: ISBN
  cs: ISBN
  da: ISBN
  de: ISBN
  el: ISBN
  en: ISBN
  es: ISBN
  et: ISBN
  fi: ISBN
  fr: ISBN
  ga: ISBN
  hr: ISBN
  hu: ISBN
  it: ISBN
  lt: ISBN
  lv: ISBN
  mt: ISBN
  nl: ISBN
  pl: ISBN
  pt: ISBN
  ro: ISBN
  sk: ISBN
  sl: ISBN
  sv: ISBN
  see: bibliographic data, book, library catalogue

archive:
  bg: държавен архив, архивни документи, архивен фонд, архив, архивен, архивни
  cs: státní archiv, archiválie, archivní dokumenty, archiv, archivní
  da: arkivalier, rigsarkivet, stadsarkiv, arkiv, landsarkiv
  de: Stadtarchiv, Landesarchiv, Archivgut, historische Akten, Archiv, Staatsarchiv
  el: ιστορικό αρχείο, γενικά αρχεία του κράτους, αρχειακό υλικό, ΓΑΚ
  en: historical archive, national archives, archival records, city archive, archives
  es: archivo histórico, documentos de archivo, fondo documental, archivo municipal, ?archivo
  et: rahvusarhiiv, arhivaal, ajalooarhiiv, arhiiv, riigiarhiiv, arhivaali
  fi: kansallisarkisto, arkistoaineisto, historiallinen arkisto, arkisto, kaupunginarkisto
  fr: archives départementales, archives historiques, fonds d'archives, archives, archives municipales
  ga: cartlann náisiúnta, taifid chartlainne, cartlann, cartlanna, cartlainne
  hr: državni arhiv, arhivsko gradivo, povijesni arhiv, arhiv, arhivski
  hu: levéltár, országos levéltár, levéltári irat, archívum, archívumok
  it: archivio storico, archivio di stato, documenti d'archivio, archivi
  lt: valstybės archyvas, archyviniai dokumentai, archyvas
  lv: valsts arhīvs, arhīva dokumenti, arhīvs
  mt: arkivji nazzjonali, arkivju storiku, arkivju
  nl: stadsarchief, nationaal archief, archiefstukken, archief, archieven, rijksarchief, stadsarchieven
  pl: archiwum państwowe, archiwalia, materiały archiwalne, archiwum, archiwa, archiwalny, akta miejskie, archiwum miejskie
  pt: arquivo histórico, arquivo municipal, documentos de arquivo, ?arquivos, arquivo distrital
  ro: arhivele naționale, arhivă istorică, documente de arhivă, arhivele statului, arhive, arhivă
  sk: štátny archív, archívne dokumenty, historický archív, archív, archívny
  sl: arhivsko gradivo, zgodovinski arhiv, Arhiv Republike Slovenije, arhiv, arhivski
  sv: riksarkivet, stadsarkiv, arkivhandlingar, arkiv, landsarkiv, kommunarkiv
  see: history, library, genealogy, manuscript
  see el: αρχειονόμος
  see en: archivist
  see es: archivero
  see pt: Torre do Tombo
  see ro: arhivar

history:
  bg: история, исторически, минало
  cs: historie, dějiny, historický, dějepis
  da: historie, historisk
  de: ?Geschichte, historisch
  el: ιστορία, ιστορικός
  en: history, historical
  es: historia, histórico
  et: ajalugu, ajalooline, ajaloo, ajaloolise
  fi: historia, historiallinen, historiallisen
  fr: ?histoire, historique
  ga: stair, stairiúil, staire
  hr: povijest, povijesni, prošlost
  hu: történelem, történelmi
  it: ?storia, storico
  lt: istorija, istorinis
  lv: vēsture, vēsturisks
  mt: storja, storiku, ġrajja
  nl: geschiedenis, historisch
  pl: historia, historyczny, dzieje
  pt: história, histórico
  ro: istorie, istoric
  sk: história, dejiny, historický, dejepis, histórií
  sl: zgodovina, zgodovinski, preteklost
  sv: historia, historisk
  see: cultural heritage, archive, archaeology
  see bg: историк, историци
  see cs: historik, historici
  see en: historian
  see et: ajaloolane, ajaloolase
  see fr: historien
  see ga: staraí
  see hr: povjesničar
  see lt: istorikas
  see lv: vēsturnieks
  see pl: historyk, historycy
  see pt: historiador
  see sk: historik, historici
  see sl: zgodovinar

genealogy:
  bg: генеалогия, родословие, родословно дърво, предци, родова памет
  cs: genealogie, rodokmen, předci, původ rodu
  da: slægtsforskning, stamtræ, slægt, forfædre, aner, stamtræer
  de: Ahnenforschung, Genealogie, Stammbaum, Vorfahren, Familienforschung
  el: γενεαλογία, γενεαλογικό δέντρο, οικογενειακό δέντρο
  en: genealogy, family history, ancestry, family tree, ancestors
  es: genealogía, árbol genealógico, antepasados, ancestros
  et: genealoogia, suguvõsauuring, sugupuu
  fi: sukututkimus, sukupuu, genealogia, suku, esivanhemmat, sukukirja, sukututkimuksen
  fr: généalogie, arbre généalogique, ancêtres
  ga: ginealas, stair teaghlaigh, sinsir, crann ginealaigh, mo shinsear, ginealais
  hr: genealogija, rodoslovlje, obiteljsko stablo, preci, porijeklo obitelji
  hu: családfakutatás, genealógia, családfa, felmenők, genealógiai
  it: genealogia, albero genealogico, antenati, albero di famiglia
  lt: genealogija, giminės medis, giminės medžio, protėviai
  lv: ģenealoģija, dzimtas koks
  mt: ġenealoġija, siġra tal-familja
  nl: genealogie, stamboom, stamboomonderzoek, voorouders, familiegeschiedenis
  pl: genealogia, drzewo genealogiczne, przodkowie, przodków
  pt: genealogia, árvore genealógica, antepassados
  ro: genealogie, arbore genealogic, strămoși
  sk: genealógia, rodokmeň, predkovia, pôvod rodu, genealógií
  sl: rodoslovje, genealogija, družinsko drevo, predniki, rodovnik
  sv: släktforskning, släktträd, anfäder, släktforska
  see: archive, history, parish register
  see cs: matriky předků

archaeology:
  bg: археология, археологически
  cs: archeologie
  da: arkæologi
  de: Archäologie
  el: αρχαιολογία, αρχαία
  en: archaeology
  es: arqueología
  et: arheoloogia
  fi: arkeologia
  fr: archéologie
  ga: seandálaíocht, seandálaíochta
  hr: arheologija
  hu: régészet, régészeti
  it: archeologia
  lt: archeologija
  lv: arheoloģija
  mt: arkeoloġija
  nl: archeologie
  pl: archeologia
  pt: arqueologia
  ro: arheologie
  sk: archeológia, archeológií
  sl: arheologija
  sv: arkeologi
  see: cultural heritage, history, archaeological site
  see cs: archeolog
  see el: αρχαιολόγος
  see en: archaeologist
  see es: arqueólogo
  see et: arheoloog
  see fr: archéologue
  see hr: arheolog, arheolozi
  see sl: arheolog

archaeological site:
  bg: археологически обект, разкопки
  cs: archeologické naleziště, vykopávky
  da: udgravning, arkæologisk lokalitet
  de: Bodendenkmal, Ausgrabung
  el: αρχαιολογικός χώρος, ανασκαφή
  en: archaeological site, excavation, excavations
  es: yacimiento arqueológico, excavación arqueológica, yacimientos
  et: arheoloogiamälestis, kaevamised, arheoloogiamälestised
  fi: arkeologiset kohteet, kaivaukset
  fr: site archéologique, fouilles archéologiques, fouilles
  ga: láithreán seandálaíochta, tochailt
  hr: arheološko nalazište, iskopavanje
  hu: régészeti lelőhely, ásatás
  it: sito archeologico, scavi archeologici, scavi
  lt: archeologinė vietovė, archeologiniai kasinėjimai
  lv: arheoloģiskais piemineklis, arheoloģiskie izrakumi
  mt: sit arkeoloġiku
  nl: archeologische vindplaats, opgraving
  pl: stanowisko archeologiczne, wykopaliska
  pt: sítio arqueológico, escavação arqueológica, escavações
  ro: sit arheologic, săpături arheologice, situri arheologice
  sk: archeologické nálezisko, vykopávky
  sl: arheološko najdišče, izkopavanje
  sv: fornlämning, utgrävning
  see: archaeology
  broader: cultural heritage

theatre:
  bg: театър, представление, театрална пиеса, театри, театрален, представления
  cs: divadlo, představení, divadelní hra, divadelní, divadel, divadelních her
  da: teater, teaterforestilling, teatre, skuespil
  de: Theater, Schauspiel, Theateraufführung, ?Bühne, Theaterstück
  el: θέατρο, παράσταση, θεατρικός
  en: theatre, stage play, theater, ?drama
  es: teatro, obra de teatro, obras de teatro
  et: teater, etendus, teatrid, etendused, lavastus
  fi: teatteri, teatteriesitys, näytelmä, teatteriesityksen
  fr: théâtre, pièce de théâtre, spectacle
  ga: amharclann, ?dráma, drámaíocht, drámaí, amharclainne, amharclanna
  hr: kazalište, predstava, kazališni, teatar
  hu: színház, színházi előadás, színdarab
  it: teatro, rappresentazione teatrale, spettacolo
  lt: teatras, spektaklis
  lv: teātris, izrāde, izrāžu
  mt: teatru, drama
  nl: theater, schouwburg, toneel, toneelstuk
  pl: teatr, spektakl, teatralny, przedstawienie
  pt: teatro, peça de teatro, espetáculo
  ro: teatru, spectacol, piesă de teatru, teatre, piese de teatru
  sk: divadlo, divadelné predstavenie, divadelný, divadiel
  sl: gledališče, gledališka predstava, gledališki
  sv: teater, teaterföreställning, teatrar, pjäs, föreställning
  see: event, actor, performing arts, cabaret, dance, concert, stand-up comedy, live performance
  broader: cultural institution
  see da: revy
  see es: espectáculos
  see hu: színházjegy
  see it: commedia
  see mt: Manoel

performing arts:
  bg: сценични изкуства
  cs: scénická umění
  da: scenekunst
  de: darstellende Kunst
  el: παραστατικές τέχνες
  en: performing arts
  es: artes escénicas
  et: etenduskunst, etenduskunsti
  fi: esittävät taiteet
  fr: spectacle vivant
  ga: taibhealaíona
  hr: izvedbene umjetnosti
  hu: előadóművészet, előadóművészeti
  it: spettacolo dal vivo
  lt: scenos menai
  lv: skatuves māksla
  mt: arti tal-ispettaklu
  nl: podiumkunsten
  pl: sztuki sceniczne
  pt: artes do espetáculo
  ro: artele spectacolului
  sk: scénické umenie
  sl: uprizoritvene umetnosti
  sv: scenkonst
  see: theatre, actor

opera:
  bg: опера
  cs: opera
  da: opera
  de: Oper, Opern
  el: όπερα
  en: opera
  es: ópera
  et: ooper
  fi: ooppera
  fr: opéra
  ga: ceoldráma
  hr: opera
  hu: opera
  it: opera lirica, lirica
  lt: opera
  lv: opera
  mt: opra
  nl: opera
  pl: opera
  pt: ópera
  ro: operă
  sk: opera
  sl: opera
  sv: opera
  see: theatre, opera house, ballet, dance, dance class, dance school
  broader: performing arts

ballet:
  bg: балет
  cs: balet
  da: ballet
  de: Ballett
  el: μπαλέτο
  en: ballet
  es: ballet
  et: ballett
  fi: baletti
  fr: ballet
  ga: bailé
  hr: balet
  hu: balett
  it: balletto
  lt: baletas
  lv: balets
  mt: ballet
  nl: ballet
  pl: balet
  pt: bailado, ballet
  ro: balet
  sk: balet
  sl: balet
  sv: balett
  see: opera, dance, dance class, dance school
  broader: dance

dance:
  bg: танц, танцов, танцувам
  cs: tanec, taneční, tančit
  da: dans, danse
  de: Tanz, Tanzen
  el: χορός
  en: dance, dancing
  es: danza, bailar, baile
  et: tants, tantsimine, tantsu
  fi: tanssi
  fr: danse
  ga: damhsa, damhsaí, rince
  hr: ples, plesni, plesati
  hu: tánc, táncolni
  it: danza, ?ballo
  lt: šokis
  lv: deja, dejošana
  mt: żfin
  nl: dans, dansen
  pl: taniec, tańca, tańczyć, taneczny
  pt: dança
  ro: dans, dansuri
  sk: tanec, tanečný, tancovať
  sl: ples, plesni, plesati
  sv: dans, dansa
  see: ballet, dance school, theatre, music, opera, dance class, opera house
  see el: χορευτής
  see et: balletikool
  see fr: chorégraphie
  see ga: céilí
  see mt: żeffiena, ballerina
  see pl: taniec towarzyski
  broader: performing arts

concert:
  bg: концерт, концертен, концертни
  cs: koncert, koncertní
  da: koncert, livemusik
  de: Konzert, Livemusik
  el: συναυλία, συναυλίες, λάιβ
  en: concert, live music, gig
  es: concierto, música en vivo, música en directo
  et: kontsert, kontserdid, kontsertid
  fi: konsertti, keikka, keikat, livemusiikki, livemusiikin
  fr: concert, concerts
  ga: ceolchoirm, ceolchoirmeacha, gig, ceolchoirme
  hr: koncert, koncertni
  hu: koncert, hangverseny, koncertek, élőzene
  it: ?concerto, musica dal vivo, concerti, live music
  lt: koncertas
  lv: koncerts
  mt: kunċert
  nl: concert, livemuziek, ?optreden
  pl: koncert
  pt: concerto, música ao vivo, espetáculo musical
  ro: concert, muzică live
  sk: koncert, koncertný
  sl: koncert, koncertni
  sv: konsert, livemusik, spelning
  see: music, event, concert hall, music festival
  see bg: филхармония
  see cs: filharmonie
  see da: koncertbilletter
  see de: Konzertkarten
  see et: kontserdipiletid
  see hr: filharmonija
  see hu: koncertjegy
  see nl: concertkaartjes
  see sk: filharmónia, filharmónií
  see sl: filharmonija
  see sv: konsertbiljetter
  broader: cultural event

concert hall:
  bg: концертна зала
  cs: koncertní sál
  da: koncertsal, spillested
  de: Konzerthalle, Konzertsaal, Konzerthaus, Konzertsäle
  el: αίθουσα συναυλιών
  en: concert hall
  es: sala de conciertos, auditorio
  et: kontserdisaal, kontserdisaali
  fi: konserttitalo
  fr: salle de concert
  ga: ceoláras, ceolárais
  hr: koncertna dvorana
  hu: koncertterem, koncerttermek
  it: sala da concerto, sala concerti, auditorium
  lt: koncertų salė
  lv: koncertzāle
  mt: sala tal-kunċerti
  nl: concertzaal
  pl: sala koncertowa, filharmonia
  pt: sala de concertos
  ro: sală de concerte
  sk: koncertná sála
  sl: koncertna dvorana
  sv: konserthus
  see: concert, music, music venue
  broader: cultural institution
  see de: Livemusik
  see en: live music
  see es: música en directo
  see pl: muzyka na żywo

music:
  bg: музика, музикален, музикални
  cs: hudba, hudební
  da: musik
  de: Musik
  el: μουσική
  en: music
  es: música, musical
  et: muusika
  fi: musiikki
  fr: musique, musical
  ga: ceol
  hr: glazba, muzika, glazbeni
  hu: zene
  it: musica, musicale
  lt: muzika, muzikinis
  lv: mūzika
  mt: mużika
  nl: muziek
  pl: muzyka, muzyczny
  pt: música, musical
  ro: muzică
  sk: hudba
  sl: glasba, glasbeni
  sv: musik
  see: concert, song, music school, choir, culture, musician, musical instrument, orchestra
  see bg: музикална група
  see cs: kapela
  see et: bänd, laulupidu
  see fi: bändi
  see hr: sastav
  see hu: zenekar
  see pl: zespół muzyczny
  see sk: kapela
  see sl: ansambel

song:
  bg: песен, песни
  cs: píseň, písničky, písně
  da: sang
  de: Lied
  el: τραγούδι
  en: song
  es: canción
  et: laul, laulu
  fi: laulu
  fr: chanson
  ga: amhrán, amhráin
  hr: pjesma
  hu: dal
  it: canzone
  lt: daina
  lv: dziesma
  mt: kanzunetta
  nl: lied, liedjes
  pl: piosenka, piosenek
  pt: canção, canções
  ro: cântec
  sk: pieseň, pesnička, piesne
  sl: pesem, pesmi
  sv: sång, ?låt
  see: music, musician, music school, choir, orchestra, musical instrument
  broader: music

music school:
  bg: музикално училище
  cs: hudební škola
  da: musikskole
  de: Musikschule
  el: ωδείο
  en: music school
  es: escuela de música, conservatorio de música
  et: muusikakool
  fi: musiikkikoulu
  fr: conservatoire de musique, école de musique
  ga: scoil cheoil
  hr: glazbena škola
  hu: zeneiskola
  it: scuola di musica
  lt: muzikos mokykla
  lv: mūzikas skola
  mt: skola tal-mużika
  nl: muziekschool, muziekacademie
  pl: szkoła muzyczna
  pt: escola de música, conservatório
  ro: școală de muzică
  sk: hudobná škola
  sl: glasbena šola
  sv: musikskola
  see: music, school, conservatory, song, musician, choir, orchestra, musical instrument
  see nl: kunstonderwijs

cinema:
  bg: кино, кинотеатър, киносалон, кинотеатри
  cs: kino
  da: biograf, film i biografen, biffen
  de: Kino, Kinos, Kinosaal, Kinosäle, Filmtheater, Lichtspielhaus
  el: κινηματογράφος, σινεμά
  en: cinema, movie theater
  es: cine, sala de cine
  et: kino
  fi: elokuvateatteri, leffateatteri
  fr: cinéma, salle de cinéma
  ga: pictiúrlann, cineama, pictiúrlanna, pictiúrlainne
  hr: kino, kinodvorana
  hu: mozi, filmszínház
  it: cinema, sala cinematografica, cinematografo, multisala
  lt: kino teatras, kinas
  lv: kinoteātris, kino
  mt: ċinema, cinemas
  nl: bioscoop, filmzaal, filmtheater, filmtheaters, cinema
  pl: kino
  pt: cinema, sala de cinema
  ro: cinematograf, cinema
  sk: kino
  sl: kino, kinematograf
  sv: biograf, ?bio, se på bio
  see: culture, event, film, feature film, film screening
  see da: biografbilletter
  see de: Filmförderung, Kinoprogramm
  see es: cartelera
  see et: kinokava
  see hu: moziműsor
  see it: cinema oggi
  see ro: program cinema

film:
  bg: филм, филми, филмов
  cs: film, kinematografie, filmový
  da: spillefilm, biograffilm, film
  de: Film, Spielfilm
  el: ταινία, σινεμά ταινίες, ταινίες
  en: film, movie
  es: película, cinematográfico
  et: film, filmid, kinofilm
  fi: elokuva, elokuvat, leffa, filmi
  fr: film
  ga: scannán, scannáin
  hr: film, filmovi, filmski
  hu: film, filmek
  it: film
  lt: filmas
  lv: filma, kinofilmas
  mt: film, films
  nl: film, films, speelfilm
  pl: film, kinematografia
  pt: filme
  ro: film
  sk: film, kinematografia, filmový, kinematografií
  sl: film, filmski
  sv: film, spelfilm
  see: cinema, video, feature film

television:
  bg: телевизия, телевизионна програма, ТВ, телевизионен, ТВ програма
  cs: televize, TV, televizní
  da: fjernsyn, tv, tv-kanal, tv-program
  de: Fernsehen, Fernsehprogramm, TV, Fernsehsender
  el: τηλεόραση, κανάλια, τηλεοπτικός
  en: television, TV, TV channel, television channel, TV programme
  es: televisión, TV, televisivo, canal de televisión, programación de TV
  et: televisioon, telekanal
  fi: televisio, TV, tv-kanava, tv-ohjelmat
  fr: télévision, télé, TV, chaîne de télévision, programme télé
  ga: teilifís, teilifíse
  hr: televizija, TV, televizijski, TV program
  hu: televízió, tévé, TV, tévécsatorna
  it: televisione, tv, canale televisivo, programmi TV
  lt: televizija, TV
  lv: televīzija, TV
  mt: televiżjoni, TV
  nl: televisie, tv, tv-zender, televisieprogramma
  pl: telewizja, TV, telewizyjny, program TV
  pt: televisão, TV, canal de televisão, programação de TV, televisivo
  ro: televiziune, TV, post de televiziune, program TV
  sk: televízia, TV, televízny
  sl: televizija, TV, televizijski
  sv: television, tv, tv-kanal
  see: news, cinema, radio, radio and television, radio station, streaming service
  broader: radio and television

radio:
  bg: радио
  cs: rozhlas, rádio, rozhlasový
  da: radio, radiokanal
  de: Radio, Radiosender
  el: ραδιόφωνο, ραδιοφωνικός
  en: radio
  es: radio
  et: raadio
  fi: radio
  fr: radio
  ga: raidió
  hr: radio
  hu: rádió, rádióállomás
  it: radio
  lt: radijas
  lv: radio
  mt: radju
  nl: radio, radiozender
  pl: radio, radiofonia, stacja radiowa
  pt: rádio
  ro: radio
  sk: rozhlas, rádio, rozhlasový
  sl: radio, radijski
  sv: radio, radiokanal
  see: television, radio station, radio and television
  broader: radio and television

radio and television:
  bg: радио и телевизия
  cs: vysílání
  da: radio og tv
  de: Rundfunk
  el: ραδιοτηλεόραση
  en: broadcasting
  es: radiodifusión
  et: ringhääling
  fi: yleisradio
  fr: audiovisuel
  ga: craoltóireacht
  hr: radiodifuzija
  hu: műsorszórás
  it: radiodiffusione
  lt: transliavimas
  lv: apraide
  mt: xandir
  nl: omroep
  pl: radiofonia i telewizja
  pt: radiodifusão
  ro: radiodifuziune
  sk: vysielanie
  sl: radiodifuzija
  sv: rundradio
  see: television, news, cinema, radio, radio station
  see bg: БНТ
  see da: DR
  see el: ΕΡΤ
  see et: teler, ERR, telekas
  see fi: Yle
  see ga: TG4, RTÉ
  see hr: HRT
  see it: RAI
  see lt: LRT, televizorius
  see lv: televizors, LTV
  see mt: PBS, TVM
  see ro: televizor
  see sl: RTV
  see sv: SVT
  broader: mass media

news:
  bg: новини, актуално
  cs: ?zprávy, aktuality, zpravodajství
  da: nyheder
  de: Nachrichten, Schlagzeilen, Neuigkeiten
  el: ειδήσεις, ?νέα
  en: news, headlines
  es: noticias, ?actualidad
  et: uudised, uudis
  fi: uutiset, uutinen
  fr: actualités, actu, infos
  ga: nuacht, nuachta
  hr: vijesti, novosti, aktualno
  hu: hírek, hírportál
  it: notizie, cronaca
  lt: naujienos
  lv: ziņas, jaunumi
  mt: aħbarijiet
  nl: nieuws, nieuwsberichten
  pl: wiadomości, ?aktualności, newsy
  pt: notícias, atualidade
  ro: știri
  sk: ?správy, spravodajstvo, novinky
  sl: novice, aktualno
  sv: nyheter
  see: television, newspaper, mass media, journalism, radio and television, social media, journalist
  see mt: Times of Malta

newspaper:
  bg: вестник, ?преса, вестници
  cs: noviny, ?tisk
  da: avis, ?presse, dagblad
  de: Zeitung, ?Presse, Tageszeitung
  el: εφημερίδα, ?τύπος
  en: newspaper, ?press
  es: periódico, ?prensa, periódicos
  et: ajaleht, ajakirjandus, päevaleht
  fi: sanomalehti, lehdistö, ?lehti, ?lehdet
  fr: ?journal, ?presse, presse quotidienne
  ga: nuachtán
  hr: novine, ?tisak
  hu: újság, sajtó, napilap
  it: giornale, ?stampa, quotidiani
  lt: laikraštis, ?spauda, laikraščiai
  lv: avīze, prese, laikraksts
  mt: gazzetta, ġurnali
  nl: krant, ?pers, dagblad
  pl: gazeta, prasa
  pt: jornal, ?imprensa, jornais
  ro: ziar, presă
  sk: noviny, ?tlač
  sl: časopis, ?tisk, časnik
  sv: tidning, ?press, dagstidning
  see: news, newspaper library, mass media, journalism, journalist
  broader: mass media

mass media:
  bg: медии
  cs: média
  da: medier
  de: Medien
  el: μέσα ενημέρωσης, ΜΜΕ ενημέρωση
  en: ?media
  es: medios de comunicación
  et: meedia
  fi: media
  fr: médias
  ga: na meáin
  hr: mediji
  hu: média
  it: ?media
  lt: žiniasklaida
  lv: plašsaziņas līdzekļi
  mt: midja
  nl: media
  pl: ?media
  pt: meios de comunicação, comunicação social
  ro: mass-media
  sk: médiá
  sl: mediji
  sv: medier
  see: news, newspaper, journalism, journalist

journalism:
  bg: журналист
  cs: novinář
  da: journalist
  de: Journalist, Journalismus
  el: δημοσιογράφος
  en: journalist, journalism
  es: periodista, periodismo
  et: ajakirjanik
  fi: journalismi
  fr: journalisme, journaliste
  ga: iriseoir, iriseoirí
  hr: novinar
  hu: újságíró
  it: giornalismo, giornalista
  lt: žurnalistas
  lv: žurnālists
  mt: ġurnalist
  nl: journalist, journalistiek
  pl: dziennikarz, dziennikarstwo
  pt: jornalismo, jornalista
  ro: jurnalist, ziarist
  sk: novinár
  sl: novinar
  sv: journalist
  see: news, newspaper, mass media, journalist

social media:
  bg: социални мрежи, социални медии
  cs: sociální sítě, sociální média
  da: sociale medier, some, socialt netværk
  de: soziale Medien, Social Media, soziales Netzwerk
  el: μέσα κοινωνικής δικτύωσης, κοινωνικά δίκτυα, social media
  en: social media, social network
  es: redes sociales, red social, ?redes
  et: sotsiaalmeedia, suhtlusvõrgustik, sotsiaalvõrgustik
  fi: sosiaalinen media, some, somekanavat
  fr: réseaux sociaux, réseau social, médias sociaux
  ga: meáin shóisialta, líonra sóisialta
  hr: društvene mreže, društveni mediji
  hu: közösségi média, közösségi háló, social media
  it: social media, social network, reti sociali, ?social
  lt: socialiniai tinklai, socialinė medija
  lv: sociālie tīkli, sociālie mediji, sociālais tīkls
  mt: midja soċjali, networks soċjali, social media
  nl: sociale media, sociaal netwerk, sociale netwerken
  pl: media społecznościowe, portal społecznościowy, social media
  pt: redes sociais, rede social, mídias sociais
  ro: rețele sociale, rețele de socializare, social media
  sk: sociálne siete, sociálne médiá
  sl: družbena omrežja, družbeni mediji, družabna omrežja, socialna omrežja
  sv: sociala medier, socialt nätverk
  see: news, Facebook, Instagram, Mastodon, influencer
  see bg: TikTok
  see cs: TikTok
  see es: Twitter
  see hr: TikTok
  see pl: TikTok
  see pt: influenciador
  see ro: TikTok
  see sk: TikTok
  see sl: TikTok

Facebook:
  bg: Фейсбук, Facebook
  cs: Facebook
  da: Facebook
  de: Facebook
  el: Facebook
  en: Facebook
  es: Facebook
  et: Facebook
  fi: Facebook
  fr: Facebook
  ga: Facebook
  hr: Facebook
  hu: Facebook
  it: Facebook
  lt: Facebook
  lv: Facebook
  mt: Facebook
  nl: Facebook
  pl: Facebook
  pt: Facebook
  ro: Facebook
  sk: Facebook
  sl: Facebook
  sv: Facebook
  see: social media, Instagram, Mastodon
  broader: social media

Instagram:
  bg: Instagram, Инстаграм
  cs: Instagram
  da: Instagram
  de: Instagram
  el: Instagram
  en: Instagram
  es: Instagram
  et: Instagram
  fi: Instagram
  fr: Instagram
  ga: Instagram
  hr: Instagram
  hu: Instagram
  it: Instagram
  lt: Instagram
  lv: Instagram
  mt: Instagram
  nl: Instagram
  pl: Instagram
  pt: Instagram
  ro: Instagram
  sk: Instagram
  sl: Instagram
  sv: Instagram
  see: social media, Facebook, Mastodon
  broader: social media

Mastodon:
  bg: Mastodon
  cs: Mastodon
  da: Mastodon
  de: Mastodon
  el: Mastodon
  en: Mastodon
  es: Mastodon
  et: Mastodon
  fi: Mastodon
  fr: Mastodon
  ga: Mastodon
  hr: Mastodon
  hu: Mastodon
  it: Mastodon
  lt: Mastodon
  lv: Mastodon
  mt: Mastodon
  nl: Mastodon
  pl: Mastodon
  pt: Mastodon
  ro: Mastodon
  sk: Mastodon
  sl: Mastodon
  sv: Mastodon
  see: social media, Facebook, Instagram
  broader: social media

religion:
  bg: религия, вяра
  cs: náboženství
  da: religion, tro
  de: Religion, religiös
  el: θρησκεία, θρησκευτικός
  en: religion, religious
  es: religión, religioso
  et: religioon, usk, usuline
  fi: uskonto, usko
  fr: religion, religieux
  ga: reiligiún, creideamh
  hr: religija, vjera, vjerski
  hu: vallás
  it: religione, religioso
  lt: religija, tikėjimas
  lv: reliģija, ticība
  mt: reliġjon
  nl: religie, godsdienst, geloof, levensbeschouwing
  pl: religia, ?wiara, religijny
  pt: religião, religioso
  ro: religie
  sk: náboženstvo
  sl: religija
  sv: religion, tro
  see: monastery, mosque, place of worship, church, monument, cultural heritage, church service, parish
  see cs: církev
  see es: templo
  see hu: egyház
  see sk: cirkev

church:
  bg: църква, храм, църковен
  cs: kostel
  da: kirke
  de: Kirche
  el: εκκλησία, ναός, εκκλησίες
  en: church
  es: iglesia
  et: kirik
  fi: kirkko
  fr: église
  ga: eaglais, séipéal, eaglaisí
  hr: crkva, crkava
  hu: templom, templomok
  it: chiesa, chiese
  lt: bažnyčia
  lv: baznīca
  mt: knisja, knejjes
  nl: kerk
  pl: kościół, kościelny, kościoły
  pt: igreja
  ro: biserică
  sk: kostol
  sl: cerkev, cerkve
  sv: kyrka
  see: religion, parish, monastery, church service, mosque, religious community, place of worship
  broader: place of worship

castle:
  bg: замък, замъци
  cs: hrad, ?zámek, ?zámky
  da: ?slot, ?borg, slotsruin
  de: ?Burg, ?Schloss, Burgruine, Burgen, Schlösser
  el: κάστρο
  en: castle
  es: castillo, alcázar, alcázares
  et: linnus, ?loss, lossid, linnused
  fi: ?linna, linnan rauniot
  fr: château, château fort
  ga: caisleán, caisleáin
  hr: dvorac, dvorci
  hu: kastély, vár, várrom, várromok
  it: castello, ?rocca, castelli
  lt: ?pilis
  lv: ?pils, pilsdrupas
  mt: kastell
  nl: kasteel, kastelen, burcht
  pl: ?zamek, ?zamki
  pt: castelo
  ro: castel, castele
  sk: ?hrad, ?zámok, ?zámky
  sl: ?grad, gradovi, grajski
  sv: ?slott, borg, slottet, slottsruin
  see: monument, palace, manor house, fortress, sights, cultural heritage, fortification
  broader: sights
  see it: palazzo storico
  see mt: torri

fortress:
  bg: крепост
  cs: pevnost
  da: fæstning
  de: Festung
  el: φρούριο, φρούρια
  en: fortress, ?fort
  es: fortaleza
  et: kindlus
  fi: linnoitus, linnoituksen
  fr: forteresse
  ga: ?dún, dúnta
  hr: utvrda, tvrđava
  hu: erőd, erődök
  it: fortezza
  lt: tvirtovė
  lv: cietoksnis
  mt: fortizza
  nl: vesting, fort
  pl: twierdza
  pt: fortaleza
  ro: cetate
  sk: pevnosť
  sl: trdnjava
  sv: fästning
  see: castle, city wall, fortification, palace, manor house
  broader: fortification

sights:
  bg: забележителност, туристически обект, атракция, какво да видя, разглеждане
  cs: pamětihodnost, turistický cíl, turistické atrakce, co vidět, atrakce
  da: seværdighed, turistattraktion, udflugtsmål, attraktioner
  de: Sehenswürdigkeit, Ausflugsziel, Touristenattraktion
  el: αξιοθέατο, αξιοθέατα, τουριστικό αξιοθέατο, τι να δω
  en: sights, tourist attraction, landmark, places to visit, attractions, sightseeing, things to see
  es: lugar de interés, atracción turística, qué ver, lugares de interés, lugares turísticos, sitios para visitar, monumentos para visitar
  et: vaatamisväärsus, turismiobjekt, vaatamisväärsused, mida vaadata, turismiobjektid
  fi: nähtävyys, matkailukohde, nähtävyydet, nähtävää, retkikohde, käyntikohde, matkailukohteen
  fr: site touristique, attraction touristique, lieux à visiter, curiosités, lieux touristiques, incontournables
  ga: díol spéise, láthair turasóireachta, nithe le feiceáil, rudaí le déanamh
  hr: znamenitost, turistička atrakcija, što vidjeti, atrakcije
  hu: látnivaló, turisztikai attrakció, nevezetesség, kirándulóhely
  it: attrazione turistica, luogo di interesse, cosa vedere, attrazioni, luoghi da visitare, posti da vedere
  lt: lankytina vieta, lankytinos vietos, turistinis objektas, lankytini, įžymybės
  lv: apskates objekts, tūrisma objekts, apskates vietas, ko apskatīt, ievērojamas vietas
  mt: attrazzjoni turistika, post ta' interess, x'tara, attrazzjonijiet
  nl: bezienswaardigheid, toeristische attractie, bezienswaardigheden, attractie
  pl: atrakcja turystyczna, miejsca warte zobaczenia, atrakcje, zwiedzanie, zabytki do zwiedzania, miejsca do zwiedzania
  pt: atração turística, ponto turístico, locais a visitar, atrações turísticas, sítios para visitar, locais de interesse
  ro: atracție turistică, obiectiv turistic, locuri de vizitat
  sk: turistická atrakcia, pamätihodnosť, turistický cieľ, čo vidieť, atrakcie
  sl: znamenitost, turistična zanimivost, turistična atrakcija, kaj videti, atrakcije
  sv: sevärdhet, turistattraktion, besöksmål, utflyktsmål, attraktioner
  see: tourism, monument, point of interest, excursion, historic house
  see hu: kirándulni
  see nl: uitje, dagje uit
  see pl: zwiedzić

tourism:
  bg: туризъм, турист, туристически, пътуване, пътувам, пътешествие
  cs: cestovní ruch, turismus, turista, cestování, turistický, cestovat
  da: turisme, turist, rejse
  de: Tourismus, Fremdenverkehr, Tourist, verreisen, Reise, Reisen
  el: τουρισμός, τουρίστας, τουριστικός, ταξίδι
  en: tourism, tourist, visitor economy, ?travel, ?trips
  es: turismo, turista, turístico, viajar
  et: turism, turist, turistid, reisimine, turismindus, reisimise, reis, reisid
  fi: matkailu, turismi, matkailija, turisti, matkustaa, matkustaminen, matkustamisen, matka
  fr: tourisme, touriste, touristique, voyage, voyages, voyager
  ga: turasóireacht, turasóir, turasóirí, taisteal, turasóra, turas
  hr: turizam, turist, turistički, putovanje, putovati
  hu: turizmus, idegenforgalom, turista, utazás, utazni, turisztika, idegenforgalmi
  it: turismo, turista, turistico, viaggio
  lt: turizmas, turistas, turistinis, kelionė
  lv: tūrisms, tūrists, ceļošana, ceļojums
  mt: turiżmu, turist, turistiku, vjaġġ
  nl: toerisme, toerist, toeristisch, vakantiegangers, ?reis
  pl: turystyka, turysta, turystyczny, turyści, podróż
  pt: turismo, turista, turístico, viajar, ?viagem, ?viagens
  ro: turism, turist, turistic, călătorie
  sk: cestovný ruch, turizmus, turista, cestovanie, turistický, cestovať
  sl: turizem, turist, turistični, potovanje, potovati
  sv: turism, turist, besöksnäring, resa, turistnäring
  see: hotel, sights, overnight stays, travel agency, vacation, tour operator, excursion, package holiday
  see cs: výlet do zahraničí
  see ga: Fáilte Ireland
  see pl: wypoczynek

tourist information:
  bg: туристически информационен център, туристическа информация, туристически център, инфо център
  cs: turistické informační centrum, infocentrum, informace pro turisty
  da: turistinformation, turistkontor
  de: Touristeninformation, Tourist-Info, Fremdenverkehrsamt, Touristeninfo
  el: τουριστικές πληροφορίες, γραφείο τουρισμού
  en: tourist information, tourist office, visitor centre, tourist info, visitor information
  es: oficina de turismo, información turística, consultas turísticas
  et: turismiinfokeskus, turismiinfo
  fi: matkailuneuvonta, turisti-info, matkailutoimisto
  fr: office de tourisme, syndicat d'initiative, information touristique, infos touristiques
  ga: oifig turasóireachta, eolas do thurasóirí, ionad cuairteoirí
  hr: turistička zajednica, turističke informacije, TZ, info centar, turistički ured
  hu: turisztikai információs iroda, tourinform
  it: ufficio turistico, informazioni turistiche, infopoint, IAT
  lt: turizmo informacijos centras, turistinė informacija
  lv: tūrisma informācijas centrs, tūrisma informācija
  mt: informazzjoni turistika, uffiċċju tat-turisti
  nl: toeristische informatie, VVV, toeristenbureau
  pl: informacja turystyczna, punkt informacji turystycznej, informacje dla turystów, IT turystyka
  pt: posto de turismo, informação turística, informações turísticas
  ro: centru de informare turistică, informații turistice, info turism, centre de informare turistică
  sk: turistické informačné centrum, turistické informácie, infocentrum
  sl: turistično informacijski center, TIC, turistične informacije, infocenter
  sv: turistbyrå, turistinformation, turistcenter, turistbyråer, turistcentrum
  see: tourism, sights
  see it: pro loco

hotel:
  bg: хотел
  cs: hotel
  da: hotel
  de: Hotel
  el: ξενοδοχείο
  en: hotel
  es: hotel, hostal, alojamiento hotelero
  et: hotell, hotellid
  fi: hotelli
  fr: hôtel
  ga: óstán, óstáin, óstlann
  hr: hotel
  hu: szálloda, hotel
  it: albergo, hotel, alberghi, alberghiero
  lt: viešbutis, viešbučiai
  lv: viesnīca
  mt: lukanda, hotel, hotels
  nl: hotel
  pl: hotel
  pt: hotel, hotéis
  ro: hotel, hoteluri
  sk: hotel
  sl: hotel
  sv: hotell
  see: tourism, guest house, lodging, hostel, holiday home, camping, overnight stays
  broader: lodging
  see bg: стая
  see cs: ubytovna, pokoj
  see de: Übernachtung
  see el: ενοικιαζόμενα δωμάτια
  see hr: sobe
  see it: pensione completa
  see lt: apartamentai
  see lv: apartamenti
  see pt: pousada
  see sk: ubytovňa, izba
  see sl: soba, nočitev

lodging:
  bg: място за настаняване, настаняване
  cs: ubytování, nocleh
  da: overnatningssted, overnatning
  de: Beherbergung, Unterkunft, Beherbergungsbetriebe, Unterkünfte
  el: τουριστικό κατάλυμα, κατάλυμα, διαμονή
  en: accommodation, place to stay, tourist accommodation
  es: alojamiento turístico, alojamientos
  et: majutus, majutusasutus, majutuskoht, ööbimine
  fi: majoitus, majoitusliike, majoittua
  fr: hébergement touristique
  ga: lóistín
  hr: smještaj
  hu: szálláshely, szállás
  it: struttura ricettiva, strutture ricettive, esercizi ricettivi, ricettività
  lt: apgyvendinimas
  lv: naktsmītne, nakšņošana
  mt: akkomodazzjoni turistika
  nl: overnachtingsplaats, ?accommodatie, logies, logiesaccommodatie, toeristische accommodatie
  pl: nocleg, obiekt noclegowy, zakwaterowanie, obiekty noclegowe, baza noclegowa
  pt: alojamento turístico
  ro: cazare, structură de primire turistică
  sk: ubytovanie, ubytovacie zariadenie, nocľah
  sl: nastanitev, prenočišče
  sv: logi, boendeanläggning
  see: hotel, holiday home, camping, hostel, guest house, hotel rooms, youth hostel, non-hotel accommodation
  see it: capacità ricettiva

hostel:
  bg: ?хостел
  cs: hostel
  da: vandrerhjem
  de: Hostel
  el: ξενώνας νεότητας, hostel
  en: hostel
  es: albergue juvenil, albergue
  et: hostel
  fi: hostelli
  fr: auberge de jeunesse, auberges
  ga: brú, brúnna
  hr: hostel
  hu: ifjúsági szálló, hostel
  it: ostello
  lt: hostelis
  lv: hostelis
  mt: hostel
  nl: hostel
  pl: hostel
  pt: pousada de juventude, hostel
  ro: hostel
  sk: hostel
  sl: hostel
  sv: vandrarhem
  see: hotel, lodging, guest house, hotel rooms, youth hostel
  broader: lodging

holiday home:
  bg: ваканционно жилище, вила под наем, апартамент за почивка
  cs: chata, chalupa, rekreační objekt, apartmán
  da: sommerhus, feriehus, fritidshus, leje sommerhus, ferielejlighed
  de: Ferienwohnung, Ferienhaus, Fewo
  el: εξοχική κατοικία, τουριστική κατοικία, εξοχικό
  en: holiday home, holiday rental, holiday cottage, vacation rental
  es: vivienda turística, apartamento turístico, casa rural, piso turístico, vivienda vacacional
  et: puhkemaja, suvila, suvemaja
  fi: loma-asunto, mökki, kesämökki, mökit, mökkivuokraus
  fr: meublé de tourisme, ?gîte, ?gîtes, location de vacances
  ga: teach saoire, tithe saoire, féinfhreastal
  hr: kuća za odmor, apartman za najam, apartman, vikendica, vila za odmor
  hu: nyaraló, üdülő, apartmanok, hétvégi ház
  it: casa vacanze
  lt: vasarnamis, sodyba
  lv: brīvdienu māja, vasarnīca
  mt: dar tal-vaganzi, farmhouse, djar tal-vaganzi
  nl: vakantiewoning, vakantiehuis, vakantiehuizen, vakantiehuisje
  pl: dom letniskowy, domek letniskowy, domki letniskowe, domek, apartament na wakacje
  pt: casa de férias, alojamento para férias
  ro: casă de vacanță, cabană de închiriat, cabane
  sk: chata, chalupa, apartmán
  sl: počitniška hiša, počitniško stanovanje, apartma, apartmaji, vikend hiša
  sv: fritidshus, sommarstuga, stuga, sommarhus, hyra stuga
  see: hotel, short-term rental, Airbnb, second home, tourism, rent, guest house, non-hotel accommodation
  broader: lodging
  see el: βίλα
  see mt: villa
  see pt: turismo de aldeia

short-term rental:
  bg: краткосрочен наем
  cs: krátkodobý pronájem
  da: korttidsudlejning
  de: Kurzzeitvermietung
  el: βραχυχρόνια μίσθωση
  en: short-term rental
  es: alquiler vacacional
  et: lühiajaline üür
  fi: lyhytaikainen vuokraus
  fr: location saisonnière
  ga: ligean gearrthéarmach
  hr: kratkoročni najam
  hu: rövid távú lakáskiadás
  it: affitto breve, locazione turistica
  lt: trumpalaikė nuoma
  lv: īstermiņa īre
  mt: kiri għal żmien qasir
  nl: vakantieverhuur
  pl: najem krótkoterminowy, najem krótkotrwały, wynajem krótkoterminowy
  pt: alojamento local, arrendamento de curta duração, ?AL
  ro: închiriere pe termen scurt, regim hotelier
  sk: krátkodobý prenájom
  sl: kratkoročni najem
  sv: korttidsuthyrning
  see: holiday home, Airbnb, second home
  broader: lodging

Airbnb:
  bg: Airbnb
  cs: Airbnb
  da: Airbnb
  de: Airbnb
  el: Airbnb
  en: Airbnb
  es: Airbnb
  et: Airbnb
  fi: Airbnb
  fr: Airbnb
  ga: Airbnb
  hr: Airbnb
  hu: Airbnb
  it: Airbnb
  lt: Airbnb
  lv: Airbnb
  mt: Airbnb
  nl: Airbnb
  pl: Airbnb
  pt: Airbnb
  ro: Airbnb
  sk: Airbnb
  sl: Airbnb
  sv: Airbnb
  see: holiday home, short-term rental, second home
  broader: short-term rental

camping:
  bg: къмпинг, къмпингуване
  cs: kemp, kempink, tábořiště, stanování
  da: campingplads, camping, teltplads, campingpladser
  de: Campingplatz, Camping, Zeltplatz, zelten, Campingplätze
  el: κατασκήνωση, κάμπινγκ, camping
  en: campsite, camping, caravan site
  es: camping, zona de acampada, campings, acampar
  et: kämping, telkimisplats, telkimine
  fi: leirintäalue, leirintä
  fr: camping, terrain de camping, camper
  ga: campáil, láithreán campála, láithreán carbhán, campála
  hr: kamp, kampiranje, kampirati, autokamp
  hu: kemping, kempingezés, sátorozás
  it: campeggio, campeggi
  lt: kempingas, stovyklavietė, stovyklaviečių
  lv: kempings, telšu vieta
  mt: ikkampjar, sit tal-ikkampjar, campsite
  nl: camping, kampeerterrein, kamperen
  pl: kemping, pole namiotowe, campingi, pole kempingowe
  pt: parque de campismo, campismo, acampar
  ro: camping, loc de campare, campinguri
  sk: kemping, táborisko, kempy, stanovanie
  sl: kamp, kampiranje, kampirati
  sv: campingplats, camping, campingplatser
  see: hotel, motorhome site, touring caravan, campervan, tourism, hiking
  see bg: палатка
  see cs: stan
  see da: telt
  see es: tienda de campaña
  see et: telk
  see fi: teltta
  see fr: tente
  see ga: puball
  see hr: šator
  see hu: sátor, sátrak
  see lt: palapinė
  see lv: telts
  see mt: tinda
  see nl: tent
  see pl: namiot
  see pt: tenda
  see ro: cort, corturi
  see sk: stan
  see sl: šotor, prikolica
  see sv: tält
  broader: lodging

campervan:
  bg: кемпер
  cs: obytný vůz
  da: autocamper
  de: Wohnmobil
  el: αυτοκινούμενο
  en: motorhome, camper van, campervan
  es: autocaravana
  et: matkaauto
  fi: matkailuajoneuvo, asuntoauto
  fr: camping-car
  ga: carr campála
  hr: kamper
  hu: lakóautó
  it: camper
  lt: kemperis, kempervanas
  lv: kemperis
  mt: camper
  nl: camper, kampeerauto, mobilhome
  pl: kamper, kampery
  pt: autocaravana
  ro: autorulotă
  sk: obytné auto
  sl: avtodom, avtodomi
  sv: husbil
  see: camping, motorhome site, touring caravan
  broader: vehicle

overnight stays:
  bg: нощувки, пренощували лица
  cs: přenocování, počet přenocování
  da: overnatninger, hotelovernatninger
  de: Übernachtungen, Beherbergungsstatistik
  el: διανυκτερεύσεις
  en: overnight stays, nights spent
  es: pernoctaciones, noches de hotel, pernoctación
  et: ööbimised
  fi: yöpymiset, majoitustilasto
  fr: nuitées, fréquentation hôtelière
  ga: oícheanta fanachta
  hr: noćenja
  hu: vendégéjszakák, vendégforgalom, vendégforgalmi
  it: presenze turistiche, pernottamenti, presenze alberghiere
  lt: nakvynės
  lv: nakšņojumi
  mt: iljieli mqattgħin
  nl: overnachtingen, toeristische overnachtingen
  pl: udzielone noclegi
  pt: dormidas
  ro: înnoptări, înnoptare
  sk: prenocovania, počet prenocovaní
  sl: prenočitve
  sv: övernattningar, gästnätter
  see: tourism, hotel occupancy, tourist arrivals, occupancy, hotel
  see el: αφίξεις
  see pl: korzystający z noclegów

travel agency:
  bg: туристическа агенция, турагенция
  cs: cestovní kancelář, cestovka, CK, cestovek
  da: rejsebureau
  de: Reisebüro, Reisebüros
  el: ταξιδιωτικό γραφείο
  en: travel agency, travel agent
  es: agencia de viajes
  et: reisibüroo
  fi: matkatoimisto
  fr: agence de voyages
  ga: gníomhaireacht taistil
  hr: putnička agencija, turistička agencija
  hu: utazási iroda
  it: agenzia di viaggi
  lt: kelionių agentūra
  lv: ceļojumu aģentūra, tūrisma aģentūra
  mt: aġenzija tal-ivvjaġġar, travel agent
  nl: reisbureau
  pl: biuro podróży
  pt: agência de viagens, agência de viagem
  ro: agenție de turism, agenție de voiaj
  sk: cestovná kancelária, cestovná agentúra, cestovka, CK
  sl: potovalna agencija, turistična agencija
  sv: resebyrå, resebyråer
  see: tourism, vacation, tour operator, package holiday, hotel, excursion
  see bg: last minute
  see cs: last minute
  see da: feriereise, charterrejse, bestille rejse
  see de: Reisen buchen
  see hr: last minute, aranžman
  see hu: last minute
  see nl: reis boeken, vakantie boeken
  see pl: last minute, wycieczek
  see ro: bilete de odihnă
  see sk: last minute
  see sl: last minute, izleti z agencijo
  see sv: boka resa, charter

vacation:
  bg: почивка
  cs: dovolená
  da: ferierejse
  de: Urlaub, Urlaubsreise
  el: διακοπές
  en: holiday trip, vacation, ?holidays
  es: vacaciones
  et: puhkusereis, puhkus
  fi: lomamatka
  fr: vacances, ?séjour
  ga: saoire
  hr: odmor, ljetovanje
  hu: nyaralás, üdülés
  it: vacanza
  lt: poilsinė kelionė, atostogos
  lv: atvaļinājuma ceļojums
  mt: vaganza
  nl: vakantiereis, vakantie
  pl: wczasy, urlop
  pt: férias
  ro: vacanță, ?sejur
  sk: dovolenka
  sl: počitnice, dopust
  sv: semester
  see: travel agency, tourism, tour operator, excursion, package holiday

guided tour:
  bg: екскурзия с екскурзовод, обиколка, пешеходна обиколка
  cs: komentovaná prohlídka, prohlídky města, prohlídka, komentovaných prohlídek, prohlídek
  da: guidet tur, rundvisning, byvandring, guidede ture, omvisning
  de: Stadtführung, ?Führung, Stadtrundgang, Stadtrundfahrt
  el: ξενάγηση, περιήγηση σε πόλη
  en: guided tour, sightseeing tour, ?tours
  es: visita guiada, free tour
  et: giidituur, ekskursioon
  fi: opastettu kierros, opaskierros, opastus, kaupunkikierros
  fr: visite guidée
  ga: turas treoraithe, turais
  hr: razgled s vodičem, razgled, obilazak grada
  hu: idegenvezetés, városnézés, tárlatvezetés, városnéző túra, vezetett séta
  it: visita guidata
  lt: ekskursija
  lv: ekskursija
  mt: żjara ggwidata, tours, tour
  nl: rondleiding, stadswandeling
  pl: zwiedzanie z przewodnikiem, oprowadzanie, wycieczka z przewodnikiem
  pt: visita guiada, passeio guiado
  ro: tur ghidat, tururi ghidate, vizită ghidată
  sk: komentovaná prehliadka, prehliadky mesta, prehliadka, komentovaných prehliadok, prehliadok
  sl: vodeni ogled, ogled mesta
  sv: guidad tur, guidad visning, stadsvandring, visning
  see: sights, tourism, audio guide, tour guide, city walk
  see bg: гид
  see cs: průvodce
  see de: Reiseführer
  see fi: oppaat
  see ga: treoraithe
  see hr: vodič
  see hu: séta
  see pl: przewodnicy
  see sk: sprievodca
  see sl: vodnik, vodiči
  see sv: guide på stan

restaurant:
  bg: ресторант, заведение за хранене, механа, заведение, заведения
  cs: restaurace, restaurační
  da: restaurant, spisested, spise ude
  de: Restaurant, Gaststätte, Gastronomie, Gasthaus, Wirtshaus, essen gehen
  el: εστιατόριο, ταβέρνα, εστιατόρια, εστίαση
  en: restaurant
  es: restaurante, hostelería, dónde comer
  et: restoran, toitlustus
  fi: ravintola, ruokapaikka
  fr: restaurant, restauration, resto, brasserie restaurant, café restaurant
  ga: bialann, bialanna, teach itheacháin, bia amuigh
  hr: restoran, ugostiteljstvo, konoba, gostionica
  hu: étterem, vendéglátás, vendéglő, éttermek, étkezde
  it: ristorante, ristorazione, trattoria, trattorie, pubblici esercizi, somministrazione di alimenti e bevande, somministrazione alimenti, esercizi di somministrazione
  lt: restoranas, maitinimo įstaiga, maitinimas
  lv: restorāns, ēdināšanas uzņēmums, ēdināšana
  mt: ristorant, restaurant
  nl: restaurant, horeca, eetcafé, uit eten, eetgelegenheid, brasserie, horecazaken
  pl: restauracja, gastronomia, jadłodajnia, gdzie zjeść, lokale gastronomiczne, bary mleczne, punkty gastronomiczne
  pt: restaurante, restauração, tasca
  ro: restaurant, alimentație publică, bistro
  sk: reštaurácia, pohostinstvo
  sl: restavracija, gostilna, gostinstvo
  sv: restaurang, krog, äta ute
  see: food, café, bar, caterer, hospitality industry, tourism, pizzeria, takeaway
  see de: Sternerestaurants
  see el: σουβλατζίδικο
  see es: tapas
  see et: lõunapakkumine, lõunapakkumise
  see fi: lounas, lounaan
  see lt: dienos pietūs
  see lv: pusdienas
  see pt: cafés e bares
  broader: food and drink establishments

café:
  bg: кафене
  cs: kavárna, kaváren
  da: café
  de: Café, Cafés
  el: καφετέρια, καφενείο
  en: café
  es: cafetería, café bar
  et: kohvik
  fi: kahvila
  fr: salon de thé, café
  ga: teach caifé
  hr: kafić
  hu: kávézó
  it: caffetteria
  lt: kavinė
  lv: kafejnīca
  mt: kafetterija
  nl: koffiehuis, koffiebar
  pl: kawiarnia
  pt: cafetaria
  ro: cafenea
  sk: kaviareň, kaviarne
  sl: kavarna
  sv: kafé, café
  see: restaurant, pub, pizzeria, bar, caterer, hospitality industry, food and drink establishments
  broader: food and drink establishments

bar:
  bg: бар
  cs: hospoda, pivnice, bar
  da: værtshus, bar, pub
  de: Kneipe
  el: μπαρ
  en: ?pub, ?bar
  es: bar, pubs
  et: baar, pubi
  fi: baari, pubi
  fr: bar
  ga: teach tábhairne, pub, tithe tábhairne
  hr: bar, pivnica
  hu: bár, kocsma
  it: bar, ?pub
  lt: baras, pubas
  lv: krodziņš, bārs, krogs
  mt: bar, bars
  nl: café, kroeg, ?bar
  pl: bar, pub
  pt: bar noturno, bares
  ro: ?baruri, ?bar
  sk: krčma, bar
  sl: bar
  sv: pub
  see: restaurant, nightlife, café, pizzeria, caterer, nightclub, pub
  broader: food and drink establishments

nightlife:
  bg: нощен живот
  cs: noční život
  da: natteliv, byen om aftenen
  de: Nachtleben
  el: νυχτερινή ζωή
  en: nightlife
  es: vida nocturna, ocio nocturno, salir de noche, salir de fiesta
  et: ööelu
  fi: yöelämä
  fr: vie nocturne, sortir le soir
  ga: saol na hoíche
  hr: noćni život, izlasci
  hu: éjszakai élet
  it: vita notturna, movida, uscire la sera
  lt: naktinis gyvenimas
  lv: naktsdzīve
  mt: ħajja ta' billejl
  nl: nachtleven, ?uitgaan
  pl: życie nocne, impreza nocna
  pt: vida noturna, sair à noite
  ro: viață de noapte
  sk: nočný život
  sl: nočno življenje, zabava ponoči
  sv: nattliv, uteliv
  see: restaurant, concert, bar, nightclub, pub
  see fi: bileet
  see hu: buli
  see mt: Paceville

nightclub:
  bg: нощен клуб, дискотека, клубове
  cs: noční klub, diskotéka, kluby
  da: natklub, diskotek
  de: Diskothek, Nachtclub, Disco, ?Club, Nachtlokale
  el: νυχτερινό κέντρο, κλαμπ, μπουζούκια
  en: night club, disco, nightclub, ?clubs
  es: discoteca
  et: ööklubi, diskoteek, klubi
  fi: yökerho, disko
  fr: boîte de nuit, discothèque
  ga: club oíche
  hr: noćni klub, diskoteka, ?klub
  hu: szórakozóhely, diszkó, klub
  it: discoteca, locali notturni
  lt: naktinis klubas, diskoteka
  lv: naktsklubs, diskotēka
  mt: diskoteka, nightclub, klabbs
  nl: nachtclub, discotheek, disco
  pl: klub nocny, dyskoteka, ?klub
  pt: discoteca
  ro: club de noapte, discotecă, ?cluburi, ?club
  sk: nočný klub, diskotéka, ?klub
  sl: nočni klub, diskoteka, ?klub
  sv: nattklubb, diskotek, disco
  see: nightlife, bar, pub
  broader: nightlife

sport:
  bg: спорт, спортен, спортувам, спортни
  cs: sport, sportovní, sportovat
  da: sport, idræt, idrætsgren, sportsgren, dyrke sport
  de: Sport, sportlich, Sportart, Sportangebote
  el: αθλητισμός, αθλητικός, αθλήματα
  en: sport, sports
  es: deporte, deportivo
  et: sport, spordiala, sportimine, spordi
  fi: urheilu, urheilulaji, urheilla
  fr: sport, sportif, sportive
  ga: spórt, lúthchleas, spóirt, lúthchlis
  hr: sport, sportski, baviti se sportom
  hu: sport, sportolás, sportolni, sportágak
  it: sport, sportivo, attività sportiva, sportive
  lt: sportas
  lv: sports, sportot
  mt: sport, sportiv, sports
  nl: sport, sportief, sportaanbod
  pl: sport, sportowy
  pt: desporto, desportivo, esporte
  ro: sport, sportiv, sporturi
  sk: šport, športový, športovať
  sl: šport, športni, športen, športati
  sv: idrott, sport
  see: sports facility, football, sports club, athlete, sports coach
  see ga: CLG, GAA

sports facility:
  bg: спортно съоръжение
  cs: sportoviště
  da: idrætsanlæg, idrætsfaciliteter
  de: Sportanlage, Sportstätte
  el: αθλητική εγκατάσταση
  en: sports facility, sports centre, leisure centre
  es: instalación deportiva, polideportivo, instalaciones deportivas
  et: spordirajatis, spordikeskus, spordirajatised
  fi: liikuntapaikka, urheilupaikka
  fr: équipement sportif
  ga: áis spóirt
  hr: sportski objekt
  hu: sportlétesítmény
  it: impianto sportivo, impianti sportivi
  lt: sporto bazė
  lv: sporta bāze
  mt: faċilità sportiva, faċilitajiet sportivi, kumpless sportiv
  nl: sportaccommodatie, sportinfrastructuur, sportvoorziening, sportlocatie, sportcentrum, sportaccommodaties
  pl: obiekt sportowy
  pt: instalação desportiva
  ro: bază sportivă
  sk: športovisko
  sl: športni objekt
  sv: idrottsanläggning
  see: sports ground, stadium, sports hall, sport, swimming pool, football pitch
  see pl: boisko szkolne, orlik

stadium:
  bg: стадион
  cs: stadion
  da: stadion
  de: Stadion, Stadien
  el: στάδιο, στάδια
  en: stadium
  es: estadio
  et: staadion
  fi: stadion
  fr: ?stade
  ga: staidiam, staidiamaí
  hr: stadion
  hu: stadion, stadionok
  it: ?stadio
  lt: stadionas, arena
  lv: stadions, arēna
  mt: stadium
  nl: stadion
  pl: stadion
  pt: estádio
  ro: stadion, stadioane
  sk: štadión
  sl: stadion
  sv: arena
  see: sports facility, sports hall, sports ground, football pitch
  broader: sports facility

sports hall:
  bg: спортна зала, физкултурен салон
  cs: sportovní hala, hala, tělocvična, tělocvičen
  da: idrætshal, sportshal, gymnastiksal
  de: Sporthalle, Turnhalle
  el: γυμναστήριο, γυμναστήρια
  en: sports hall
  es: pabellón deportivo, pabellones deportivos
  et: spordihall, võimla, spordisaal
  fi: liikuntahalli, liikuntasali, urheiluhalli
  fr: gymnase
  ga: halla spóirt, hallaí spóirt
  hr: sportska dvorana, dvorana
  hu: sportcsarnok, tornaterem, sportcsarnokok
  it: palestra, palazzetto dello sport, palestra comunale
  lt: sporto salė
  lv: sporta halle, sporta zāle
  mt: sala tal-isport
  nl: sporthal, sporthallen, gymzaal, sportzaal
  pl: hala sportowa, sala gimnastyczna, sale gimnastyczne, sal gimnastycznych
  pt: pavilhão desportivo, pavilhões desportivos, pavilhão
  ro: sală de sport, sală polivalentă
  sk: športová hala, ?hala, telocvičňa
  sl: športna dvorana, telovadnica, dvorana
  sv: sporthall, gymnastiksal
  see: sports facility, stadium, sports ground, football pitch
  broader: sports facility

sports ground:
  bg: игрище, спортна площадка
  cs: hřiště
  da: sportsplads
  de: Sportplatz, Sportplätze
  el: γήπεδο
  en: sports ground, sports field, playing field
  es: pista deportiva, campo de deportes, cancha
  et: spordiväljak
  fi: urheilukenttä
  fr: terrain de sport
  ga: páirc imeartha, páirceanna imeartha
  hr: sportsko igralište, igralište sportsko
  hu: sportpálya
  it: campo sportivo, campi sportivi, campi da gioco, campetti
  lt: sporto aikštynas
  lv: sporta laukums
  mt: grawnd, pitch, grawnds
  nl: sportveld, sportterrein, buurtsportterrein, sportveldjes
  pl: boisko, boiska
  pt: campo desportivo
  ro: teren de sport, terenuri de sport
  sk: ihrisko
  sl: športno igrišče, igrišče
  sv: idrottsplats, idrottsplatser
  see: sports facility, kickabout area, stadium, sports hall, football pitch, playground
  broader: sports facility
  see nl: buurtsport
  see pl: orlik

sports club:
  bg: спортен клуб, спортно дружество, спортни клубове
  cs: sportovní klub, tělovýchovná jednota, oddíl, TJ
  da: idrætsforening, sportsklub, sportsforening
  de: Sportverein, Turnverein
  el: αθλητικός σύλλογος, αθλητικό σωματείο, αθλητική ομάδα
  en: sports club, sports association
  es: club deportivo, asociación deportiva
  et: spordiklubi, spordiselts, spordiseltsi
  fi: urheiluseura, liikuntaseura
  fr: club sportif, association sportive, clubs de sport
  ga: club spóirt, cumann spóirt, clubanna
  hr: sportski klub, sportska udruga, sportska društva, klubovi sportski
  hu: sportegyesület, sportklub, sportegyesületek, sportkör, sportkörök
  it: società sportiva, associazione sportiva, circolo sportivo, società sportive, ASD, polisportiva
  lt: sporto klubas, sporto organizacija, būrelis sporto
  lv: sporta klubs, sporta biedrība
  mt: klabb sportiv, għaqda sportiva, klabbs sportivi
  nl: sportvereniging, sportclub
  pl: klub sportowy, stowarzyszenie sportowe
  pt: clube desportivo, associação desportiva, clubes
  ro: club sportiv, asociație sportivă, cluburi sportive, CSM, asociații sportive
  sk: športový klub, športové kluby, oddiel
  sl: športni klub, športno društvo, klubi športni
  sv: idrottsförening, idrottsklubb, sportklubb
  see: sport, association, football club, sports federation, sports courses
  broader: association
  see bg: отбор
  see cs: Sokol
  see et: trenn
  see ga: club CLG
  see lt: sporto mokykla
  see lv: sporta skola
  see mt: nursery tal-futbol, tim sportiv

football:
  bg: футбол, футболен мач, футболен, футболни
  cs: fotbal, fotbalový, kopaná, fotbalový zápas
  da: fodbold, fodboldkamp
  de: Fußball, Fußballspiel
  el: ποδόσφαιρο, ποδοσφαιρικός αγώνας
  en: football, soccer, football match
  es: futbol, partido de fútbol
  et: jalgpall, jalgpalli
  fi: jalkapallo, futis
  fr: football, match de football, ?foot, match de foot
  ga: sacar, peil
  hr: nogomet, nogometna utakmica, nogometni
  hu: labdarúgás, futball, foci, focimeccs
  it: calcio, partita di calcio
  lt: futbolas
  lv: futbols
  mt: futbol, logħba futbol, football
  nl: voetbal, voetbalwedstrijd, voetballen
  pl: piłka nożna, mecz piłkarski, futbol, piłkarski, piłek nożnych
  pt: futebol, jogo de futebol
  ro: fotbal, meci de fotbal, meciuri de fotbal
  sk: futbal, futbalový zápas, futbalový, futbalové zápasy
  sl: nogomet, nogometna tekma, nogometni
  sv: fotboll, fotbollsmatch
  see: sport, sports results, football club, football pitch, basketball game
  broader: ball sports
  see bg: футболист, мач
  see cs: fotbalista
  see da: Superliga, fodboldhold
  see de: Bundesliga
  see el: Super League, μπάλα
  see fi: Veikkausliiga
  see fr: Ligue 1
  see ga: peileadóir, peileadóirí, peileadóra
  see hr: nogometaš, utakmice
  see hu: focicsapat, labdarúgó
  see it: calciatore
  see lt: futbolininkas
  see lv: futbolists
  see mt: plejer
  see nl: Eredivisie
  see pl: piłkarz, mecz
  see pt: Liga Portugal, Benfica
  see ro: Superliga, fotbalist, meci
  see sk: futbalista
  see sl: nogometaš, tekme
  see sv: fotbollslag, Allsvenskan

sports results:
  bg: спортни резултати
  cs: sportovní výsledky, výsledky zápasů
  da: sportsresultater, kampresultater
  de: Sportergebnisse, Spielergebnisse
  el: αθλητικά αποτελέσματα, αποτελέσματα αγώνων
  en: sports results, match results
  es: resultados deportivos, resultados de partidos
  et: sporditulemused
  fi: urheilutulokset
  fr: résultats sportifs, ?scores
  ga: torthaí spóirt
  hr: sportski rezultati
  hu: sporteredmények
  it: risultati sportivi, risultati partite
  lt: sporto rezultatai
  lv: sporta rezultāti
  mt: riżultati sportivi
  nl: sportuitslagen, ?uitslagen
  pl: wyniki sportowe
  pt: resultados desportivos, resultados dos jogos
  ro: rezultate sportive, scoruri, rezultate meciuri
  sk: športové výsledky
  sl: športni rezultati
  sv: sportresultat, matchresultat
  see: sport, football, Olympic Games, sports competition, tournament, championship
  see bg: лига
  see fi: ottelu, olympialaisten tulokset
  see fr: JO 2024
  see ga: cluichí, corn
  see hr: liga
  see hu: meccs
  see pl: liga
  see sk: liga
  see sl: liga

Olympic Games:
  bg: олимпийски игри, олимпиада
  cs: olympijské hry, olympiáda
  da: olympiske lege
  de: Olympische Spiele, Olympia, olympisch
  el: ολυμπιακοί αγώνες, ολυμπιάδα
  en: olympic games, Olympics
  es: juegos olímpicos, olimpiadas, olímpico
  et: olümpiamängud, olümpia
  fi: olympialaiset
  fr: jeux olympiques, olympique
  ga: cluichí oilimpeacha
  hr: olimpijske igre, olimpijada
  hu: olimpiai játékok
  it: giochi olimpici, olimpiadi
  lt: olimpinės žaidynės, olimpiada
  lv: olimpiskās spēles, olimpiāde
  mt: logħob olimpiku
  nl: olympische spelen, Olympisch
  pl: igrzyska olimpijskie, olimpiada, olimpijski
  pt: jogos olímpicos, olimpíadas
  ro: jocuri olimpice, olimpiadă
  sk: olympijské hry, olympiáda
  sl: olimpijske igre, olimpijada
  sv: olympiska spelen, OS
  see: sports results, sports competition, tournament, championship
  broader: sports competition

sports competition:
  bg: състезание, първенство, турнир
  cs: ?závod, turnaj, mistrovství
  da: turnering, mesterskab, stævne
  de: Wettkampf, Turnier
  el: πρωτάθλημα, τουρνουά, αγώνες
  en: championship, tournament
  es: campeonato, torneo
  et: võistlus, meistrivõistlused, võistlused
  fi: kilpailut, mestaruuskilpailut, turnaus
  fr: championnat, tournoi, tournois
  ga: craobhchomórtas, comórtas spóirt
  hr: prvenstvo, turnir
  hu: bajnokság, sportverseny, ?verseny
  it: campionato, torneo, campionati
  lt: čempionatas, varžybos, turnyras
  lv: čempionāts, sacensības, turnīrs
  mt: kampjonat, tournament, kompetizzjoni
  nl: kampioenschap, toernooi, ?wedstrijd
  pl: mistrzostwa, turniej, turnieju
  pt: campeonato, torneio
  ro: campionat, turneu sportiv
  sk: majstrovstvá, turnaj, preteky
  sl: prvenstvo, turnir, turnirji
  sv: mästerskap, turnering, tävling
  see: sports results, Olympic Games, tournament, championship

swimming pool:
  bg: плувен басейн, басейн
  cs: bazén, koupaliště, krytý bazén
  da: svømmehal, svømmebad, friluftsbad
  de: Schwimmbad, Freibad, Hallenbad, Schwimmbäder, Bäder, Schwimmhalle, Badeanstalt
  el: πισίνα, κολυμβητήριο, κολυμβητήρια
  en: swimming pool, lido, ?pools
  es: piscina, piscina municipal
  et: ujula, bassein
  fi: uimahalli, uima-allas, maauimala, uima-altaat
  fr: piscine, centre aquatique
  ga: linn snámha, linnte snámha
  hr: bazen
  hu: uszoda, strandfürdő, medence, strandok
  it: piscina, piscina comunale
  lt: baseinas
  lv: peldbaseins, baseins
  mt: pixxina
  nl: zwembad, binnenbad, buitenbad
  pl: basen, pływalnia
  pt: piscina, piscina municipal
  ro: piscină, bazin de înot, ștrand, ștranduri
  sk: plaváreň, kúpalisko, bazén, krytá plaváreň
  sl: bazen, kopališče, pokriti bazen
  sv: simhall, badhus, utomhusbad, simbassäng
  see: bathing place, sports facility, swimming, swimming lessons, water park, outdoor pool, indoor pool
  broader: sports facility
  see de: Badegäste
  see et: ujumistrenn
  see fr: horaires piscine
  see mt: għawwiem

swimming:
  bg: плуване, плувам
  cs: plavání, plavat
  da: svømning, svømme
  de: Schwimmen
  el: κολύμβηση, κολυμπάω
  en: swimming
  es: natación, nadar
  et: ujumine, ujuma, ujumise
  fi: uinti, uida
  fr: natation, nager
  ga: snámh
  hr: plivanje, plivati
  hu: úszás, úszni
  it: nuoto
  lt: plaukimas, plaukti
  lv: peldēšana, peldēt
  mt: għawm
  nl: zwemmen
  pl: pływanie, pływać
  pt: natação, nadar
  ro: înot
  sk: plávanie, plávať
  sl: plavanje, plavati
  sv: simning, simma
  see: swimming pool, water park, swimming lessons
  broader: sport

bathing place:
  bg: къпане, къпя се, място за къпане
  cs: přírodní koupaliště, koupání, koupat se, koupací místa
  da: badestrand, badested, havnebad, bade
  de: Badestelle, Badesee, ?Baden, Baden gehen, Strandbad
  el: ακτή κολύμβησης, μπάνιο στη θάλασσα, περιοχή κολύμβησης
  en: bathing site, bathing place, wild swimming
  es: zona de baño, piscinas naturales, bañarse
  et: supelrand, supluskoht, supelrannad, supluskohti
  fi: uimaranta, uimapaikka
  fr: baignade, site de baignade, se baigner, lieu de baignade
  ga: láthair snámha
  hr: kupalište, kupanje, kupati se
  hu: fürdőhely, természetes fürdőhely, fürdeni, szabadstrand, strandolás, szabadstrandok
  it: balneazione, fare il bagno, luogo di balneazione
  lt: maudykla, maudymosi vieta, maudyklos
  lv: peldvieta
  mt: xtajta tal-għawm, post tal-għawm
  nl: zwemplek, zwemlocatie, recreatieplas
  pl: kąpielisko, kąpać się, jezioro do kąpieli
  pt: zona balnear, praia fluvial, praias fluviais, onde tomar banho
  ro: zonă de îmbăiere, scăldat
  sk: prírodné kúpalisko, kúpanie, kúpať sa
  sl: naravno kopališče, kopanje, kopati se
  sv: badplats, havsbad, badplatser, badsjö, bada
  see: swimming pool, bathing water, coast, beach
  see ga: cladaigh

beach:
  bg: плаж, морски плаж, плажен, плажни
  cs: pláž
  da: strand
  de: Strand, Strände
  el: παραλία, πλαζ, παραλίες, πλαζ παραλία
  en: beach
  es: playa
  et: rand
  fi: ranta, biitsi
  fr: plage
  ga: trá, tránna
  hr: plaža
  hu: strand
  it: spiaggia, lido, lidi, spiagge
  lt: paplūdimys
  lv: pludmale
  mt: bajja, beach, xatt il-baħar
  nl: strand
  pl: plaża
  pt: praia
  ro: plajă
  sk: pláž
  sl: plaža
  sv: strand
  see: bathing place

hiking:
  bg: пешеходен туризъм, туристическа пътека, планинска пътека, поход, екопътека, планинарство
  cs: turistická trasa, pěší turistika, turistická stezka, turistika, túra, pochod
  da: vandrerute, vandring, vandresti, vandre, vandreture
  de: Wandern, Wanderweg, Wanderroute, Spazierweg, Spazierwege
  el: πεζοπορία, μονοπάτι, πεζοπορική διαδρομή
  en: hiking, hiking trail, walking route, ?walking, ?trails
  es: senderismo, sendero, ruta de senderismo, caminata, trekking, rutas a pie, senderos
  et: matkarada, matkamine, loodusrada, matk, matkarajad, RMK rajad, matkamise
  fi: retkeily, vaellusreitti, luontopolku, patikointi, retkeillä, vaeltaa, vaellus
  fr: randonnée, sentier de randonnée, itinéraire de randonnée, rando, sentiers, randonneur, balade
  ga: siúlóid, cosán siúil, cnocadóireacht, siúlóidí, slí siúlóide, cosáin siúil
  hr: planinarenje, planinarska staza, pješačka staza, planinar, planinarski
  hu: túrázás, túraútvonal, turistaút, tanösvény, túra, túrázni, túrák
  it: escursionismo, sentiero, percorso escursionistico, trekking, passeggiata, sentieri, rete escursionistica, camminata
  lt: pėsčiųjų takas, žygiai pėsčiomis, pažintinis takas, žygiai
  lv: pārgājiens, dabas taka, pārgājienu maršruts, takas
  mt: mixi fil-kampanja, mogħdija tal-mixi, mixjiet, hiking, passiġġata
  nl: wandelen, wandelroute, wandelpad, wandelaar, wandeltocht, wandelnetwerk, wandelknooppunt, wandeling
  pl: szlak turystyczny, szlak pieszy, turystyka piesza, szlak, wędrówka, chodzenie po górach
  pt: caminhada, percurso pedestre, trilho, pedestrianismo
  ro: drumeție, traseu turistic, potecă marcată, trasee turistice, trasee montane, drumeție montană, potecă
  sk: turistika, turistický chodník, turistická trasa, túra
  sl: pohodništvo, pohodniška pot, planinska pot, pohodi, planinstvo, izlet v hribe
  sv: vandring, vandringsled, vandringsleder, vandra, vandringsstig
  see: tourism, cycle path, mountain, footpath
  see bg: разходка
  see cs: procházka
  see da: gåtur
  see es: excursión
  see hr: izlet u prirodu, šetnja
  see pl: spacer
  see pt: passadiços
  see sk: prechádzka, prechádzok
  see sl: sprehod
  see sv: promenad

winter sports:
  bg: зимни спортове
  cs: zimní sporty
  da: vintersport
  de: Wintersport
  el: χειμερινά σπορ
  en: winter sports
  es: deportes de invierno
  et: talisport
  fi: talviurheilu
  fr: sports d'hiver
  ga: spóirt gheimhridh
  hr: zimski sportovi
  hu: téli sportok
  it: sport invernali
  lt: žiemos sportas
  lv: ziemas sports
  mt: sport tax-xitwa
  nl: wintersport
  pl: sporty zimowe
  pt: desportos de inverno
  ro: sporturi de iarnă
  sk: zimné športy
  sl: zimski športi
  sv: vintersport
  see: sport, skiing, ice rink, ice skating, mountain, ski slope, ski resort, snowboarding
  broader: sport
  see bg: кънки
  see cs: brusle
  see da: skøjter, kælkebakke
  see et: suusarada, suusarajad
  see hu: korcsolya
  see pt: Serra da Estrela
  see sk: korčule

skiing:
  bg: ски
  cs: lyžování, lyže, lyžovat
  da: skiløb, stå på ski
  de: Skifahren, Ski
  el: σκι
  en: skiing
  es: esquí
  et: suusatamine, suusk
  fi: hiihto, hiihtää, laskettelu
  fr: ski
  ga: sciáil, sciála
  hr: skijanje, skije, skijati
  hu: síelés, síelni
  it: sci, sciare, sci di fondo
  lt: slidinėjimas, slidės
  lv: slēpošana, slēpes
  mt: skijar
  nl: skiën, ski
  pl: narciarstwo, narty
  pt: esqui, esquiar
  ro: schi, schiez, schiuri
  sk: lyžovanie, lyže, lyžovať
  sl: smučanje, smuči, smučati
  sv: skidåkning, skidor, åka skidor
  see: winter sports, ski resort, ski slope, snowboarding, ice rink, ice skating, cross-country ski trail
  broader: winter sports

ski slope:
  bg: ски писта
  cs: sjezdovka
  da: skipiste
  de: Skipiste
  el: πίστα σκι
  en: ski slope
  es: pistas de esquí, pista de esquí
  et: suusanõlv
  fi: laskettelurinne
  fr: piste de ski
  ga: fána sciála
  hr: skijaška staza
  hu: sípálya
  it: pista da sci
  lt: slidinėjimo trasa
  lv: slēpošanas trase
  mt: pista tal-iskijar
  nl: skipiste
  pl: stok narciarski
  pt: pista de esqui
  ro: pârtie de schi, pârtii
  sk: zjazdovka
  sl: smučišče
  sv: skidbacke
  see: skiing, ski resort, winter sports, snowboarding, ice rink, ice skating, cross-country ski trail
  broader: sports facility

ice rink:
  bg: пързалка
  cs: kluziště
  da: skøjtebane
  de: Eisbahn, Eishalle
  el: παγοδρόμιο
  en: ice rink
  es: pista de hielo
  et: liuväli
  fi: luistelukenttä
  fr: patinoire
  ga: rinc oighir
  hr: klizalište
  hu: korcsolyapálya
  it: pista di pattinaggio
  lt: čiuožykla, ledo arena
  lv: slidotava
  mt: korsa tas-silġ
  nl: ijsbaan, schaatsbaan
  pl: lodowisko
  pt: pista de gelo
  ro: patinoar
  sk: klzisko
  sl: drsališče
  sv: isbana
  see: winter sports, skiing, ski slope, snowboarding, ski resort, ice skating, cross-country ski trail
  broader: sports facility

gym:
  bg: фитнес зала, фитнес център, фитнеси
  cs: posilovna, fitness centrum, fitko, fitness, posiloven
  da: fitnesscenter, motionscenter, fitness, fitnesscentre, træningscenter, motionscentre
  de: Fitnessstudio, Fitnesscenter, Fitnessstudios, Muckibude
  el: γυμναστήριο fitness, fitness
  en: gym, fitness studio
  es: ?gimnasio, fitness
  et: jõusaal, fitness, fitnessklubi, jõusaalid, treeningsaal
  fi: kuntosali, ?sali, fitness, punttisali
  fr: salle de sport, fitness, musculation
  ga: giomnáisiam, ionad aclaíochta, giomnáisiaim, spórtlann, spórtlainne, spórtlanna
  hr: teretana, fitness, fitnes
  hu: edzőterem, konditerem, fitneszterem, konditermek, fitnesz, kondi
  it: centro fitness, fitness, palestra fitness
  lt: treniruoklių salė, gym, fitnesas
  lv: trenažieru zāle, fitness
  mt: ġinnasju, gym, fitness, gyms
  nl: sportschool, fitnesscentrum, fitnesszaal, fitnesscentra
  pl: siłownia, klub fitness, fitness
  pt: ginásio, academia de fitness, fitness, ?academia
  ro: sală de fitness, fitness, sală de forță
  sk: posilňovňa, fitnescentrum, fitko, fitness
  sl: fitnes center, fitnes, telovadnica za fitnes
  sv: gym, styrketräning, fitness, träningslokal
  see: sport, health, outdoor gym, fitness trail
  see bg: тренировка
  see cs: trénink
  see el: φυσική κατάσταση
  see en: personal trainer, crossfit
  see es: crossfit, entrenador personal
  see hr: trening
  see it: crossfit, allenamento
  see lt: treniruokliai
  see lv: trenažieri
  see mt: personal trainer
  see pl: trener personalny
  see pt: crossfit, personal trainer
  see ro: antrenor personal
  see sk: tréning
  see sl: trening
  see sv: gymkort
  broader: sports facility

leisure:
  bg: свободно време, отдих, хоби
  cs: volný čas, rekreace, volnočasový, koníčky, koníček
  da: fritid, fritidsaktiviteter, rekreation, hobby, fritidstilbud
  de: Freizeit, Erholung, Freizeitangebot, Hobby, Freizeitaktivitäten
  el: ελεύθερος χρόνος, αναψυχή, χόμπι
  en: leisure, recreation, ?hobby, free time, leisure activities
  es: ocio, tiempo libre, recreación, planes de ocio, recreativo, hobby
  et: vaba aeg, huvitegevus, puhkus ja meelelahutus, vaba aja veetmine
  fi: vapaa-aika, virkistys, harrastus, harrastukset, harrastaa, vapaa-ajan toiminta
  fr: loisirs, temps libre, ?activités, activités de loisirs, passe-temps, loisir
  ga: fóillíocht, caitheamh aimsire, spraoi, fóillíochta
  hr: slobodno vrijeme, rekreacija, hobi, razonoda, opuštanje
  hu: szabadidő, kikapcsolódás, ?hobbi, szabadidős program
  it: tempo libero, svago, hobby, attività ricreative
  lt: laisvalaikis, rekreacija, poilsis, pomėgiai, hobis
  lv: brīvais laiks, atpūta, hobijs
  mt: ħin liberu, rikreazzjoni, passatemp, hobbies
  nl: vrije tijd, recreatie, hobby, vrijetijdsbesteding, ontspanning, vrijetijd
  pl: czas wolny, rekreacja, rekreacyjny, hobby, relaks
  pt: lazer, tempos livres, passatempo, atividades de lazer
  ro: timp liber, agrement, hobby, activități recreative, ?relaxare
  sk: voľný čas, rekreácia, koníčky, koníček, rekreácií
  sl: prosti čas, rekreacija, hobi, sprostitev, sprostitve
  sv: fritid, rekreation, hobby, fritidsaktiviteter, fritidsintresse
  see: sport, event, playground, entertainment
  see et: huviring
  see lv: pulciņi
  see sv: friluftsliv

entertainment:
  bg: развлечения, забавление, развлекателен, развлекателни
  cs: zábava, zábavní
  da: underholdning
  de: Unterhaltung
  el: ψυχαγωγία, διασκέδαση
  en: entertainment
  es: entretenimiento
  et: meelelahutus
  fi: viihde
  fr: divertissement
  ga: siamsaíocht, siamsaíochta
  hr: zabava
  hu: szórakozás, szórakozni
  it: intrattenimento, divertimento
  lt: pramogos
  lv: izklaide, izklaižu
  mt: divertiment
  nl: vermaak
  pl: rozrywka, zabawa
  pt: entretenimento, diversão
  ro: divertisment, distracție
  sk: zábava, zábavný
  sl: razvedrilo, zabava
  sv: nöje
  see: leisure

game:
  bg: видеоигра, компютърна игра, игри
  cs: počítačová hra, videohra, počítačové hry, hry
  da: computerspil, videospil, gaming
  de: Videospiel, Computerspiel, Gaming, Game, Spiele
  el: βιντεοπαιχνίδι, ηλεκτρονικό παιχνίδι, gaming, παιχνίδι υπολογιστή
  en: video game, computer game, ?gaming
  es: videojuego, gaming
  et: videomäng, arvutimäng, gaming, mängud
  fi: videopeli, tietokonepeli, pelaaminen, pelaamisen
  fr: jeu vidéo, jeux vidéo, gaming
  ga: cluiche físeáin, cluiche ríomhaire, cluichí ríomhaire, cluichí físe
  hr: videoigra, računalna igra
  hu: videojáték, számítógépes játék, gaming
  it: videogioco, videogiochi, gaming
  lt: vaizdo žaidimas, kompiuterinis žaidimas, žaidimai
  lv: videospēle, datorspēle, spēles
  mt: logħba tal-kompjuter, video game, gaming, logħob
  nl: videogame, computerspel, games, gamen, spelletjes
  pl: gra komputerowa, gra wideo, gry komputerowe, gry wideo, gry
  pt: videojogo, jogo de computador, gaming, videogame
  ro: joc video, joc pe calculator, jocuri video
  sk: počítačová hra, videohra, počítačové hry, počítačových hier, hry
  sl: videoigra, računalniška igra, gaming, videoiger
  sv: datorspel, tv-spel, dataspel, gaming
  see: leisure, board game
  see bg: геймър
  see cs: hra
  see da: spil
  see fi: peli, pelata
  see fr: jeux
  see hr: igra, igrice, igara
  see mt: logħba
  see pl: gra
  see sk: hra
  see sl: igra, iger
  see sv: spel, spela spel

board game:
  bg: настолна игра
  cs: desková hra, deskové hry
  da: brætspil
  de: Brettspiel, Gesellschaftsspiel
  el: επιτραπέζιο παιχνίδι, επιτραπέζια
  en: board game
  es: juego de mesa
  et: lauamäng
  fi: lautapeli
  fr: jeu de société, jeux de société
  ga: cluiche boird, cluichí boird
  hr: društvena igra
  hu: társasjáték, társasjátékok
  it: gioco da tavolo
  lt: stalo žaidimas
  lv: galda spēle
  mt: board games
  nl: bordspel, gezelschapsspel
  pl: gra planszowa
  pt: jogo de tabuleiro
  ro: joc de societate, jocuri de societate
  sk: spoločenská hra
  sl: namizna igra
  sv: brädspel
  see: game

gambling:
  bg: хазарт
  cs: hazard, hazardní hry
  da: hasardspil, pengespil
  de: Glücksspiel
  el: τυχερά παιχνίδια
  en: gambling
  es: juego de azar
  et: hasartmäng
  fi: rahapelit, uhkapeli
  fr: jeux d'argent
  ga: cearrbhachas, cearrbhachais
  hr: igre na sreću, kockanje
  hu: szerencsejáték
  it: gioco d'azzardo
  lt: azartiniai lošimai
  lv: azartspēles
  mt: logħob tal-azzard
  nl: kansspelen, gokken
  pl: hazard, gry losowe
  pt: jogos de azar
  ro: jocuri de noroc
  sk: hazardné hry, hazard
  sl: igre na srečo
  sv: spel om pengar
  see: leisure, casino, lottery, betting, addiction, slot machine, betting shop
  see cs: Sportka
  see el: τζόκερ, ΟΠΑΠ
  see fi: Veikkaus, raaputusarpa
  see hu: Tippmix
  see it: gratta e vinci
  see lv: Latloto
  see mt: każinò, iGaming
  see nl: Staatsloterij
  see pt: euromilhões, raspadinha
  see sk: Tipos

lottery:
  bg: лотария, тото
  cs: loterie
  da: lotteri, Lotto
  de: Lotterie, Lotto
  el: λαχείο
  en: lottery, lotto
  es: lotería
  et: loterii, loto, lotopilet, lotopileti
  fi: lotto
  fr: loterie, loto
  ga: crannchur, lató
  hr: lutrija, loto
  hu: lottó
  it: lotteria, ?lotto
  lt: loterija
  lv: loterija
  mt: lotterija, lottu
  nl: loterij, lotto
  pl: loteria, lotto
  pt: lotaria
  ro: loterie, loto
  sk: lotéria
  sl: loterija, loto
  sv: lotteri, Lotto
  see: gambling, casino, betting, slot machine
  broader: gambling

betting:
  bg: залози, залагания, букмейкър
  cs: sázky, sázení
  da: odds, betting
  de: Sportwetten, Wetten
  el: στοίχημα
  en: betting, sports betting
  es: apuestas, casas de apuestas, quiniela
  et: kihlvedu
  fi: vedonlyönti
  fr: paris sportifs, pari sportif
  ga: geallghlacadóireacht, geall
  hr: kladionica, klađenje
  hu: sportfogadás, fogadás
  it: scommesse
  lt: lažybos, totalizatorius
  lv: derības, totalizators
  mt: imħatri
  nl: weddenschap
  pl: bukmacher, zakłady bukmacherskie
  pt: apostas
  ro: pariuri, pariu
  sk: stávky, tipovanie
  sl: stave, športne stave
  sv: vadslagning, odds, betting
  see: gambling, betting shop, casino, lottery, slot machine
  broader: gambling

event:
  bg: събитие, културен календар, мероприятие, събития, мероприятия, какво да правя, ивент
  cs: ?událost, ?akce, kalendář akcí, akce o víkendu, program akcí, co podniknout
  da: begivenhed, arrangement, aktivitetskalender, event, det sker
  de: Veranstaltung, Veranstaltungskalender, Event, Was ist los
  el: εκδήλωση, εκδηλώσεις, ημερολόγιο εκδηλώσεων, εκδηλώσεις πόλης, event, events, δρώμενα
  en: ?event, events calendar, what's on, what to do, things happening, ?activities
  es: evento, agenda cultural, actividades culturales, ?actos, qué hacer hoy, ?actividades, agenda de eventos
  et: ?sündmus, üritus, sündmuste kalender, üritused, sündmused
  fi: tapahtuma, tapahtumakalenteri, tapahtumat, menovinkit
  fr: évènement, agenda culturel, ?manifestation, événements, ?sortir, événementiel
  ga: imeacht, féilire imeachtaí, ócáid, imeachtaí, ócáidí, imeachta
  hr: događanje, ?događaj, kalendar događanja, priredba, što raditi, manifestacija, eventi
  hu: rendezvény, ?esemény, ?programok, eseménynaptár, programajánló, hova menjünk, ?program
  it: evento, calendario eventi, ?manifestazione, cosa fare oggi, appuntamenti culturali, eventi e manifestazioni
  lt: renginys, renginių kalendorius, kas vyksta
  lv: pasākums, pasākumu kalendārs, afiša, notikumi
  mt: avveniment, kalendarju tal-avvenimenti, event, events, attività, attivitajiet
  nl: evenement, evenementenkalender, activiteitenagenda, ?activiteiten, uitagenda, wat te doen, vrijetijdsaanbod
  pl: wydarzenie, impreza, kalendarz wydarzeń, eventy
  pt: evento, agenda de eventos, agenda cultural, o que fazer hoje, acontecimento, ?atividades
  ro: eveniment, calendar evenimente, ce fac azi, evenimente azi, manifestări
  sk: podujatie, kalendár podujatí, ?udalosť, akcie cez víkend, program podujatí, čo robiť
  sl: dogodek, prireditev, koledar dogodkov, dogodki, prireditve, kaj početi, dogajanje
  sv: evenemang, evenemangskalender, ?händelse, arrangemang, aktiviteter, vad händer
  see: festival, concert, conference, cultural event, cultural calendar

festival:
  bg: фестивал, празненство, събор, празник на града
  cs: festival, slavnost
  da: festival, byfest, fest
  de: Festival, Volksfest, Stadtfest, ?Fest
  el: φεστιβάλ, πανηγύρι, γιορτή
  en: festival, ?fair, fete
  es: festival, fiesta popular, ?feria, ?fiestas, fiestas populares, verbena
  et: festival, linnapäevad, festivalid, pidustus, pidu
  fi: festivaali, kaupunkijuhla, festarit, juhlat
  fr: festival, fête populaire, fêtes, kermesse
  ga: féile, féilte, fleá
  hr: festival, pučka fešta, fešta
  hu: fesztivál, falunap, fesztiválok, búcsú, ünnepség
  it: festival, sagra, festa popolare, ?festa, feste popolari
  lt: festivalis, ?šventė, miesto šventė, ?švenčių, miesto švenčių
  lv: festivāls, svētki
  mt: festival, ?festa, festa tar-raħal, festi tal-irħula
  nl: festival, feest, volksfeest
  pl: festiwal, festyn
  pt: festival, festas populares, romaria, festivais, ?festas, santos populares
  ro: festival, serbare, festivaluri, zilele orașului, bâlci, sărbători populare
  sk: festival, slávnosti, hody
  sl: festival, ljudska veselica, veselica
  sv: festival, stadsfest, fest
  see: event, concert, funfair, carnival, music festival, harvest festival
  see es: fallas
  see et: laulupeod
  see ga: aonach, Oireachtas na Samhna
  see lv: Jāņi
  see nl: braderie
  see sk: jarmok
  see sv: nöjesfält, marknadsdagar
  broader: event

carnival:
  bg: карнавал
  cs: karneval
  da: karneval
  de: Karneval, Fasching
  el: καρναβάλι, απόκριες
  en: carnival
  es: carnaval
  et: karneval
  fi: karnevaali
  fr: carnaval
  ga: carnabhal
  hr: karneval, fašnik, fašnici
  hu: karnevál, karneválok
  it: carnevale
  lt: karnavalas, Užgavėnės
  lv: karnevāls
  mt: karnival
  nl: carnaval
  pl: karnawał
  pt: carnaval
  ro: carnaval
  sk: karneval
  sl: karneval, pust
  sv: karneval
  see: festival, funfair
  broader: festival

conference:
  bg: конференция, конгрес, симпозиум
  cs: konference, kongres, konferenční, sjezd
  da: konference, kongres, kongresser, symposium
  de: Konferenz, Kongress, Tagung
  el: συνέδριο, διάσκεψη, συνέδρια, ημερίδα
  en: conference, congress
  es: conferencia, congreso, simposio, ?jornadas
  et: konverents, kongress, konverentsid
  fi: konferenssi, kongressi
  fr: conférence, congrès, congrès professionnels
  ga: comhdháil, comhdhálacha, comhdhála
  hr: konferencija, kongres, simpozij
  hu: konferencia, kongresszus, konferenciák, szimpózium, szimpóziumok
  it: conferenza, congresso, convegno
  lt: konferencija, kongresas
  lv: konference, kongress, forums
  mt: konferenza, kungress
  nl: conferentie, congres, congressen, symposium, conferenties
  pl: konferencja, kongres, ?zjazd, sympozjum, sympozja
  pt: conferência, congresso, colóquio
  ro: conferință, congres, congrese, simpozion
  sk: konferencia, kongres, konferenčný, zjazd, konferencií
  sl: konferenca, kongres, konferenčni
  sv: konferens, kongress, konferenser, symposium
  see: event, meeting room, convention centre, trade fair, exhibition centre
  see es: ferias y congresos
  broader: event

trade fair:
  bg: панаир, изложение, изложения
  cs: veletrh
  da: ?messe
  de: ?Messe, Fachmesse
  el: εμπορική έκθεση
  en: trade fair, trade show
  es: feria de muestras, feria comercial
  et: ?mess, messid, näitusemess
  fi: messut
  fr: salon professionnel, foire
  ga: aonach trádála
  hr: ?sajam
  hu: szakvásár
  it: ?fiera, fiere, manifestazioni fieristiche
  lt: verslo mugė
  lv: tirdzniecības izstāde
  mt: fiera
  nl: vakbeurs, vakbeurzen, handelsbeurs
  pl: ?targi
  pt: feira comercial, feiras profissionais
  ro: târg comercial, târguri comerciale
  sk: veľtrh
  sl: poslovni sejem
  sv: ?mässa
  see: conference, convention centre, exhibitor
  broader: event
  see pl: jarmark, jarmarki

meeting room:
  bg: зала за събрания, конферентна зала
  cs: zasedací místnost, zasedačka, zasedaček
  da: mødelokale, konferencelokale
  de: Besprechungsraum, Seminarraum, Konferenzraum, Tagungsraum, Sitzungsraum
  el: αίθουσα συσκέψεων, συνεδριακή αίθουσα
  en: meeting room, conference room
  es: sala de reuniones
  et: koosolekuruum, konverentsiruum, seminariruum
  fi: kokoustila, kokoushuone
  fr: salle de réunion
  ga: seomra cruinnithe, seomraí cruinnithe
  hr: dvorana za sastanke, konferencijska dvorana
  hu: tárgyaló, tárgyalótermek, konferenciaterem
  it: sala riunioni, sala conferenze, sala convegni
  lt: posėdžių salė, konferencijų salė, susitikimų kambarys
  lv: sanāksmju telpa, konferenču zāle, sapulču telpa, semināru telpa, konferenču telpas
  mt: kamra tal-laqgħat, meeting room
  nl: vergaderzaal, vergaderruimte, vergaderlocatie
  pl: sala konferencyjna, sala spotkań, salka konferencyjna
  pt: sala de reuniões
  ro: sală de ședințe, sală de conferințe
  sk: zasadacia miestnosť, zasadačka, zasadačiek
  sl: sejna soba, konferenčna dvorana
  sv: möteslokal, mötesrum, konferensrum
  see: conference, community centre, hall hire, function room, event venue, coworking
  see bg: зала
  see cs: sál
  see de: Saal
  see el: αίθουσα
  see hr: sala
  see mt: sala, swali
  see pt: auditório

hall hire:
  bg: зала под наем, наем на зала
  cs: pronájem sálu, pronájem prostor
  da: lokaleudlejning, leje lokale
  de: Raumvermietung, Raum mieten, Saalvermietung, Saal mieten, Räume mieten
  el: ενοικίαση αίθουσας
  en: room hire, hire a room, hall hire
  es: alquiler de salas, cesión de locales, cesión de espacios
  et: ruumide rent, saali rent, saalirent, saalirendi
  fi: tilavaraus, vuokrata tila, kokoustilan vuokraus, tilavarauksen
  fr: location de salle, louer une salle, salle à louer, location de salles
  ga: halla ar cíos
  hr: najam dvorane, najam prostora
  hu: terembérlés, terem bérlése
  it: affitto sale, concessione sale
  lt: salės nuoma
  lv: telpu noma, zāles noma
  mt: sala għall-kiri
  nl: zaalverhuur, zaal huren, ruimte huren, zalenverhuur, zaalhuur
  pl: wynajem sal, wynajem sali
  pt: aluguer de salas, alugar sala, alugar salão
  ro: închiriere săli
  sk: prenájom sály, prenájom priestorov
  sl: najem dvorane, dvorana za najem, najem prostora
  sv: boka lokal, hyra lokal, hyra rum
  see: meeting room, function room, municipal hall, event venue, community centre, rehearsal room, sports facility booking

function room:
  bg: зала за събития
  cs: společenský sál
  da: selskabslokale, festlokale
  de: Veranstaltungsraum, Festsaal, Partyraum, Festsäle
  el: αίθουσα εκδηλώσεων
  en: function room, event venue, venue, party venue
  es: espacio para eventos, salón de actos, sala para eventos, sala de fiestas
  et: peosaal
  fi: juhlatila
  fr: salle des fêtes, salle polyvalente
  ga: seomra feidhme
  hr: dvorana za događanja
  hu: rendezvényterem, rendezvénytermek
  it: sala per feste, sala feste
  lt: pokylių salė
  lv: pasākumu telpas
  mt: sala tal-avvenimenti
  nl: feestzaal, feestruimte, fuifruimte, fuifzaal
  pl: sala bankietowa, sala imprezowa, sale na imprezy, sala na imprezy
  pt: salão de festas
  ro: sală evenimente, sală petreceri
  sk: kultúrna sála
  sl: prireditveni prostor
  sv: samlingslokal
  see: hall hire, meeting room, event venue, community centre, event site

community centre:
  bg: читалище, обществен център, читалища
  cs: komunitní centrum
  da: forsamlingshus, medborgerhus, beboerhus
  de: Bürgerhaus, Gemeinschaftshaus, Nachbarschaftszentrum, Gemeindezentrum, Nachbarschaftszentren, Stadtteilzentren
  el: κέντρο κοινότητας
  en: community centre, neighbourhood centre, village hall, community hall
  es: centro cívico, centro social, casal, locales sociales, centros vecinales
  et: kogukonnakeskus, rahvamaja, seltsimaja
  fi: monitoimitalo, asukastalo, seurantalo
  fr: centre social, maison de quartier, maison des associations
  ga: ionad pobail, ionaid phobail, halla paróiste, halla pobail
  hr: centar zajednice, društveni dom
  hu: közösségi ház, faluház
  it: centro civico, centro sociale, casa di quartiere
  lt: bendruomenės centras
  lv: kopienas centrs, tautas nams
  mt: ċentru komunitarju
  nl: buurthuis, wijkcentrum, dorpshuis, gemeenschapscentrum, buurthuizen, wijkcentra, ontmoetingscentrum, ontmoetingscentra
  pl: świetlica, centrum społecznościowe, świetlice wiejskie, centra aktywności lokalnej
  pt: centro comunitário, centro cívico, casa do povo
  ro: centru comunitar, centre comunitare
  sk: komunitné centrum
  sl: dom krajanov
  sv: medborgarhus, allaktivitetshus, bygdegård, folkets hus, samlingspunkt
  see: meeting room, culture, cultural centre, youth centre, neighbourhood association, cultural association, hall hire, function room
  see de: Stadtteilbüro
  see fr: MJC
  see it: oratorio
  see lt: bendruomenė

cultural centre:
  bg: културен дом
  cs: kulturní dům, kulturní středisko, kulturák, kulturní domy, kulturních středisek
  da: kulturhus
  de: Kulturzentrum, Kulturzentren, Kulturhaus
  el: πολιτιστικό κέντρο
  en: cultural centre
  es: centro cultural, casa de cultura
  et: kultuurimaja
  fi: kulttuurikeskus, kulttuurikeskuksen
  fr: centre culturel
  ga: ionad cultúrtha
  hr: kulturni centar, dom kulture
  hu: művelődési ház, kulturális központ, kultúrház
  it: centro culturale
  lt: kultūros centras, kultūros namai
  lv: kultūras centrs, kultūras nams
  mt: ċentru kulturali
  nl: cultureel centrum, cultuurcentrum
  pl: dom kultury, centrum kultury, MDK, GOK, ośrodek kultury, domy kultury
  pt: centro cultural, centros culturais
  ro: cămin cultural, casă de cultură
  sk: kultúrny dom, kultúrne stredisko, kulturák, osvetové stredisko
  sl: kulturni dom, kulturni center, kulturni domovi
  sv: kulturhus
  see: community centre, cultural institution, youth centre, culture
  broader: cultural institution

ticket sales:
  bg: продажба на билети, билет за събитие, билети за концерт, билети за театър
  cs: prodej vstupenek, vstupenka, lístky na koncert, vstupenek
  da: billetsalg, entrébillet, entrébilletter, køb billetter, adgangsbillet
  de: Eintrittskarte, Ticketverkauf, Tickets kaufen, verkaufte Eintrittskarten
  el: πώληση εισιτηρίων, εισιτήρια, εισιτήρια συναυλίας, κράτηση εισιτηρίων
  en: ticket sales, event ticket, box office, buy tickets, concert tickets, theatre tickets
  es: venta de entradas, ?entradas, taquilla, comprar entradas, entrada concierto, entradas de teatro, venta de tickets, entradas vendidas
  et: piletimüük, piletid, kontserdipilet
  fi: lipunmyynti, pääsylippu, liput tapahtumaan, lipunmyynnin
  fr: billetterie, billet d'entrée, billet de spectacle, billetterie en ligne
  ga: díol ticéad, ticéid, ticéad
  hr: prodaja ulaznica, ulaznica, karte za koncert, kupnja ulaznica
  hu: jegyértékesítés, belépőjegy, jegyvásárlás, jegyárusítás, jegyet venni
  it: biglietteria, biglietto d'ingresso, vendita biglietti, biglietti concerti, comprare biglietti
  lt: bilietų pardavimas, įėjimo bilietas, bilietų kasa, bilietai į koncertą, ?bilietai
  lv: biļešu tirdzniecība, ieejas biļete, biļetes uz koncertu, ?biļetes
  mt: bejgħ ta' biljetti, biljett tad-dħul, biljetti għall-kunċert, tickets, ?biljetti
  nl: kaartverkoop, toegangsbewijs, tickets kopen, toegangskaarten, kaartjes
  pl: sprzedaż biletów, bilet wstępu, wejściówka, bilety na koncert, kup bilet, bilety online, wejściówek
  pt: venda de bilhetes, bilheteira, bilhete de entrada, comprar bilhetes, bilhetes para concertos, ingressos
  ro: vânzare bilete, bilet de intrare, bilete la concert, cumpăr bilete, bilete la teatru, bilete online
  sk: predaj vstupeniek, vstupenka, lístky na koncert, vstupeniek
  sl: prodaja vstopnic, vstopnica, karte za koncert
  sv: biljettförsäljning, entrébiljett, inträdesbiljett, köpa biljett
  see: event, travel ticket, admission fee, discount card, free admission
  see et: Piletilevi
  see lt: Bilietai.lt
  see lv: Biļešu serviss, biļešu paradīze

admission fee:
  bg: входна такса
  cs: vstupné
  da: entré, indgangspris
  de: Eintrittspreis, Eintritt
  el: είσοδος, τιμή εισόδου
  en: admission fee
  es: precio de la entrada
  et: sissepääs, sissepääsutasu
  fi: pääsymaksu, lipun hinta
  fr: tarif d'entrée
  ga: táille isteach
  hr: cijena ulaznice
  hu: belépődíj
  it: prezzo d'ingresso
  lt: įėjimo mokestis
  lv: ieejas maksa
  mt: ħlas tad-dħul
  nl: entreeprijs, entree
  pl: opłata za wstęp
  pt: preço de entrada
  ro: taxă de intrare
  sk: vstupné
  sl: vstopnina
  sv: inträde, entré
  see: ticket sales
  broader: fee

visitor numbers:
  bg: брой посетители, посещаемост
  cs: návštěvnost, počet návštěvníků
  da: besøgstal, besøgende
  de: Besucherzahlen, Besucher, Besucherzählung
  el: αριθμός επισκεπτών, επισκεψιμότητα
  en: visitor numbers, visitors, ?attendance
  es: número de visitantes, visitantes, afluencia
  et: külastajate arv, külastatavus, külastajad
  fi: kävijämäärä, kävijät, kävijälaskenta
  fr: fréquentation, nombre de visiteurs, visiteurs, nombre de visites
  ga: líon cuairteoirí, cuairteoirí
  hr: broj posjetitelja, posjećenost
  hu: látogatószám, látogatók, látogatószámok
  it: numero di visitatori, visitatori, ?affluenza
  lt: lankytojų skaičius, lankomumas
  lv: apmeklētāju skaits, apmeklējums
  mt: numru ta' viżitaturi, viżitaturi
  nl: bezoekersaantallen, bezoekers
  pl: liczba zwiedzających, ?frekwencja, liczba odwiedzających
  pt: número de visitantes, visitantes, afluência
  ro: număr de vizitatori, vizitatori, câți vizitatori
  sk: návštevnosť, počet návštevníkov
  sl: število obiskovalcev, obisk, obiskovalci
  sv: besökssiffror, besökare, antal besökare
  see: museum, event, tourism, footfall, spectators, website visits

opening hours:
  bg: работно време, часове на отваряне, отворено, до колко работи, отворено в неделя
  cs: otevírací doba, provozní doba, úřední hodiny, otevřeno, kdy mají otevřeno, otevírací hodiny
  da: åbningstider, åbningstid, åbent, åbner, åben søndag
  de: Öffnungszeiten, Sprechzeiten, geöffnet, ?offen, Ladenöffnung
  el: ώρες λειτουργίας, ωράριο λειτουργίας, ωράριο, ανοιχτά τώρα, ωράριο καταστημάτων
  en: opening hours, opening times, office hours, open today, open sunday, closing time, business hours
  es: horario de apertura, horario de atención, ?horarios, abierto hoy, abierto domingo, hora de cierre, horarios comerciales
  et: lahtiolekuajad, avatud, lahtioleku aeg, tööajad, kellaajad
  fi: aukioloajat, aukioloaika, auki, avoinna, aukiolo
  fr: horaires d'ouverture, heures d'ouverture, ?horaires, ouvert dimanche, ?ouvert
  ga: uaireanta oscailte, oscailte
  hr: radno vrijeme, uredovno vrijeme, otvoreno, kada radi, radno vrijeme nedjeljom, radi nedjeljom
  hu: nyitvatartás, nyitvatartási idő, ügyfélfogadás, nyitva, nyitva tartás, mikor van nyitva
  it: orari di apertura, orario di apertura, ?orari, aperto oggi, aperto domenica
  lt: darbo laikas, ?darbo valandos, atidaryta
  lv: darba laiks, darbalaiks, atvērts
  mt: ħinijiet tal-ftuħ, miftuħ, x'ħin jiftaħ, opening hours
  nl: openingstijden, openingsuren, geopend, open op zondag
  pl: godziny otwarcia, godziny urzędowania, otwarte w niedzielę, ?czynne
  pt: horário de funcionamento, horário de abertura, ?horários, aberto hoje, aberto ao domingo, hora de fecho
  ro: program de funcționare, orar de funcționare, program cu publicul, ?program, ?orar, deschis azi, deschis duminică
  sk: otváracie hodiny, úradné hodiny, otvorené, kedy majú otvorené, otváracia doba, prevádzková doba
  sl: delovni čas, odpiralni čas, uradne ure, odprto, kdaj je odprto, odprto v nedeljo
  sv: öppettider, öppettid, öppet, öppetider, öppet idag
  see: point of interest, closed

public holiday:
  bg: официален празник, почивни дни, национален празник, почивен ден, празници, празник, официални празници
  cs: státní svátek, státní svátky, svátek, svátky, volno
  da: helligdag, helligdage, fridag
  de: Feiertag, gesetzlicher Feiertag, Feiertage
  el: επίσημη αργία, αργία, αργίες, αργίες επίσημες
  en: public holiday, bank holiday, national holiday, day off
  es: día festivo, festivos, calendario laboral, días festivos, puente festivo, días feriados
  et: riigipüha, riigipühad, pühad, puhkepäev
  fi: pyhäpäivä, juhlapyhä, arkipyhä, vapaapäivä
  fr: jour férié, jours fériés
  ga: lá saoire poiblí, saoire bainc, laethanta saoire poiblí, lá saoire
  hr: državni praznik, blagdan, neradni dan, praznici, praznik
  hu: munkaszüneti nap, állami ünnep, ünnepnap, piros betűs ünnep
  it: giorno festivo, festività, festa nazionale, festivi
  lt: valstybinė šventė, nedarbo diena, šventinės dienos
  lv: svētku diena, valsts svētki, brīvdiena
  mt: festa pubblika, festa nazzjonali, festi pubbliċi, public holiday
  nl: feestdag, feestdagen, officiële feestdag
  pl: dzień wolny od pracy, święto państwowe, dni wolne, święta, dzień wolny, świąt państwowych
  pt: feriado, feriados, dias feriados, feriado municipal, feriados nacionais
  ro: sărbătoare legală, zi liberă, zile nelucrătoare, zile libere, zi nelucrătoare
  sk: štátny sviatok, deň pracovného pokoja, sviatky, sviatok, ?voľno
  sl: praznik, dela prost dan, državni praznik, dela prosti dnevi, prost dan
  sv: helgdag, röd dag, helgdagar
  see: school holidays, calendar, Christmas, Easter
  see da: pinse
  see fi: juhannus
  see nl: Koningsdag
  see pl: długi weekend
  see sv: midsommar

job vacancy:
  bg: обява за работа, свободно работно място, ?работа, работни места, свободни позиции, вакантна позиция, търсят се
  cs: volné pracovní místo, nabídka práce, pracovní nabídky, ?práce, pracovní místa, volná místa, inzerát práce
  da: ledig stilling, jobopslag, ledige job, job, stillinger, jobannonce, stillingsopslag
  de: Stellenangebot, Stellenanzeige, offene Stelle, ?Job, Stellenausschreibung
  el: θέση εργασίας, αγγελία εργασίας, κενή θέση, αγγελίες εργασίας, δουλειά
  en: job vacancy, job offer, job advertisement, jobs, vacancies, job openings, job ads
  es: oferta de empleo, vacante, se busca, oferta de trabajo, anuncios de empleo
  et: töökuulutus, vaba töökoht, tööpakkumine, töökoht, tööpakkumised, töökuulutused, vakants
  fi: avoin työpaikka, työpaikkailmoitus, avoimet työpaikat, työpaikat, duuni, työtarjous, työpaikkailmoituksen
  fr: offre d'emploi, poste vacant, offres d'emploi, annonces d'emploi, poste à pourvoir, recrute
  ga: folúntas poist, fógra poist, post folamh, post, folúntais, jab, jabanna
  hr: oglas za posao, slobodno radno mjesto, natječaj za posao, posao, poslovi, radna mjesta
  hu: álláshirdetés, betöltetlen álláshely, állásajánlat, állás, munkalehetőség, munkahely, állásajánlatok
  it: offerta di lavoro, posto vacante, annuncio di lavoro, cercasi
  lt: darbo skelbimas, laisva darbo vieta, darbo pasiūlymas, ?darbas
  lv: vakance, darba sludinājums, brīva darba vieta, darbs
  mt: post battal, offerta ta' impjieg, vakanza tax-xogħol, xogħol, vakanzi, job, jobs
  nl: vacature, vacatures, openstaande vacature, ?banen, job
  pl: oferta pracy, ogłoszenie o pracę, wolne miejsce pracy, ?praca, wakat, etat
  pt: oferta de emprego, vaga de emprego, anúncio de emprego, ?vagas
  ro: loc de muncă vacant, anunț de angajare, ofertă de muncă, locuri de muncă, job, joburi, anunțuri de angajare
  sk: pracovná ponuka, voľné pracovné miesto, ponuka práce, ?práca, voľné miesta, pracovné miesto, inzerát práca
  sl: prosto delovno mesto, zaposlitveni oglas, ponudba dela, ?delo, zaposlitve, oglas za delo, delovno mesto
  sv: platsannons, ledigt jobb, lediga tjänster, jobbannons, jobb, platsannonser
  see: job search, employment, recruitment

job search:
  bg: търсене на работа, кандидатстване за работа, търся работа
  cs: hledání práce, hledám práci
  da: jobsøgning, søge job, find job, jobansøgning
  de: Jobsuche, Arbeit suchen
  el: αναζήτηση εργασίας, εύρεση εργασίας
  en: job search, job seeker, jobseeker
  es: búsqueda de empleo, demandante de empleo
  et: tööotsing, tööotsija, töö leidmine
  fi: työnhaku, työnhakija, etsiä töitä, hakea töitä, työhakemus
  fr: recherche d'emploi, demandeur d'emploi
  ga: cuardach poist, cuardaitheoir poist, ag lorg oibre
  hr: traženje posla, tražim posao
  hu: álláskeresés, álláskereső, munkát keresni, állást keresni
  it: ricerca di lavoro
  lt: darbo paieška
  lv: darba meklēšana, darba meklētājs
  mt: tfittxija għal xogħol, min qed ifittex xogħol
  nl: werk zoeken, werkzoekende, werk vinden, solliciteren, sollicitatie
  pl: poszukiwanie pracy, szukam pracy, szukać pracy
  pt: procura de emprego, arranjar emprego
  ro: căutare loc de muncă, caut loc de muncă
  sk: hľadanie práce, hľadám prácu, hľadať prácu
  sl: iskanje zaposlitve, iščem delo, iskanje dela
  sv: arbetssökande, söka jobb, söka arbete, jobbsökare, jobbansökan
  see: job vacancy, unemployment, employment office, curriculum vitae, job placement, jobseeker
  see de: bewerben
  see lt: CVbankas

employment office:
  bg: бюро по труда, бюро труда
  cs: úřad práce, pracák
  da: jobcenter
  de: Arbeitsvermittlung, Arbeitsamt, AMS, Arbeitsagentur, Jobcenter, Agentur für Arbeit
  el: γραφείο ευρέσεως εργασίας, ΔΥΠΑ, ΟΑΕΔ
  en: job centre, employment office
  es: oficina de empleo, oficinas del paro
  et: töötukassa
  fi: työvoimatoimisto
  fr: agence pour l'emploi, France Travail, Pôle emploi
  ga: seirbhís fostaíochta
  hr: zavod za zapošljavanje, zavod, burza rada
  hu: munkaközvetítés, munkaügyi központ
  it: centro per l'impiego, centri per l'impiego
  lt: užimtumo tarnyba
  lv: nodarbinātības dienests, NVA
  mt: jobsplus
  nl: arbeidsbemiddeling, werkwinkel, arbeidsbureau, VDAB, UWV
  pl: urząd pracy, pośrednictwo pracy, urzędy pracy
  pt: centro de emprego
  ro: agenție de ocupare, AJOFM, ANOFM
  sk: úrad práce
  sl: zavod za zaposlovanje, zavod
  sv: arbetsförmedling
  see: job search, social benefits, curriculum vitae, job placement

curriculum vitae:
  bg: CV, автобиография
  cs: životopis, CV
  da: CV
  de: Lebenslauf
  el: βιογραφικό σημείωμα, βιογραφικό
  en: CV, resume, curriculum vitae
  es: currículum, CV
  et: elulookirjeldus, CV
  fi: ansioluettelo
  fr: curriculum vitae, CV
  ga: curriculum vitae, CV
  hr: životopis, CV
  hu: önéletrajz
  it: curriculum, CV, curriculum vitae
  lt: gyvenimo aprašymas, CV, gyvenimo aprašymo pavyzdys
  lv: CV
  mt: CV, CVs
  nl: cv, curriculum vitae
  pl: CV, życiorys
  pt: currículo profissional, CV, currículo
  ro: curriculum vitae, CV
  sk: životopis, CV
  sl: življenjepis, CV
  sv: CV
  see: job search, employment office, job placement

recruitment:
  bg: подбор на персонал, набиране на персонал, подбор, рекрутър
  cs: nábor zaměstnanců, nábor
  da: rekruttering, rekruttere, headhunter
  de: Personalbeschaffung, Recruiting, Mitarbeiter finden, Personalvermittlung
  el: πρόσληψη προσωπικού, προσλήψεις
  en: recruitment, hiring, hire staff, headhunter
  es: contratación de personal, selección de personal, reclutamiento, contratar
  et: värbamine, personaliotsing, värbaja
  fi: rekrytointi, rekrytoida
  fr: recrutement, embauche
  ga: earcaíocht, earcú, earcaíochta, earcaithe
  hr: zapošljavanje kadrova, zapošljavanje
  hu: munkaerő-toborzás, toborzás, fejvadász
  it: selezione del personale, reclutamento, assumere, assunzioni
  lt: personalo atranka, atranka, įdarbinimas
  lv: personāla atlase, darbinieku atlase, darbinieku meklēšana
  mt: reklutaġġ, ingaġġ, reklutar
  nl: werving en selectie, personeel zoeken, recruiter
  pl: rekrutacja, rekruter, rekrutować, headhunter
  pt: recrutamento, contratar pessoal, headhunter
  ro: recrutare, selecție de personal, recrutări, agenție de recrutare, angajare
  sk: nábor zamestnancov, nábor
  sl: kadrovanje, zaposlovanje
  sv: rekrytering, rekrytera
  see: job vacancy, human resources, agency work, staff, payroll, employment agency
  see bg: кадри
  see sv: bemanning

human resources:
  bg: човешки ресурси, HR
  cs: personalistika, lidské zdroje, ?HR, personalista, personální
  da: personaleadministration, HR
  de: Personalwesen, Personalmanagement, HR
  el: ανθρώπινο δυναμικό, διαχείριση προσωπικού, HR
  en: human resources, HR
  es: recursos humanos, RRHH
  et: personalijuhtimine, personalitöö, HR
  fi: henkilöstöhallinto, HR-palvelu, HR
  fr: ressources humaines, RH
  ga: acmhainní daonna, HR
  hr: ljudski resursi, upravljanje kadrovima, kadrovska, kadrovik
  hu: humán erőforrás, HR
  it: risorse umane, HR, gestione personale
  lt: žmogiškieji ištekliai, personalo valdymas, HR
  lv: cilvēkresursi, personāla vadība, HR
  mt: riżorsi umani, HR, human resources
  nl: personeelszaken, hrm, HR
  pl: zasoby ludzkie, kadry, HR
  pt: recursos humanos, gestão de pessoal, RH
  ro: resurse umane, HR
  sk: ľudské zdroje, personalistika, ?HR, personalista, personálny
  sl: človeški viri, kadrovska služba, ?HR, kadrovik
  sv: personalfrågor, HR
  see: recruitment, payroll, staff, human resources software, payroll software, employment agency, agency work

profession:
  bg: професия, професионален, професионални
  cs: povolání, profese
  da: erhverv, profession, stillingsbetegnelse, ?fag, faggruppe, jobtype
  de: Beruf, Berufe, Berufsbild, Berufsgruppen
  el: επάγγελμα, επαγγέλματα, επαγγελματικός, επαγγελματίας
  en: occupation, profession, job title
  es: profesión, ocupación, ocupaciones
  et: amet, elukutse, ametid, kutse
  fi: ammatti, tehtävänimike
  fr: métier, profession, fiche métier
  ga: gairm bheatha, slí bheatha, gairm, gairmeacha, ceird
  hr: zanimanje, profesija, profesionalni
  hu: foglalkozás, szakma, hivatás
  it: professione, mestiere, mestieri
  lt: profesija, specialybė, pareigos
  lv: profesija, amats, arods
  mt: professjoni, okkupazzjoni, mestier, sengħa
  nl: beroep, beroepen, functiebenaming, beroepsgroep, ?functie, ?vak
  pl: zawód, profesja, zawody i profesje
  pt: profissão, profissões, ?ofício, ocupação profissional
  ro: profesie, ocupație, meserie, ocupații
  sk: povolanie, profesia, zamestnanie ako profesia, profesií
  sl: poklic, poklicni
  sv: yrke, yrken, yrkesgrupp, yrkeskategori
  see: employment, skills, classification of occupations, career, vocational training
  see es: salidas profesionales
  see fi: työtehtävä
  see sv: arbetsuppgifter

classification of occupations:
  bg: класификация на професиите
  cs: klasifikace zaměstnání
  da: fagklassifikation
  de: Berufsklassifikation
  el: ταξινόμηση επαγγελμάτων
  en: classification of occupations
  es: clasificación de ocupaciones
  et: ametite klassifikaator
  fi: ammattiluokitus, ammattiluokituksen
  fr: nomenclature des professions, code ROME
  ga: aicmiú gairmeacha
  hr: klasifikacija zanimanja
  hu: FEOR
  it: classificazione delle professioni
  lt: profesijų klasifikatorius
  lv: profesiju klasifikators
  mt: klassifikazzjoni tal-okkupazzjonijiet
  nl: beroepenclassificatie
  pl: klasyfikacja zawodów
  pt: classificação das profissões
  ro: ?COR, cod COR
  sk: klasifikácia zamestnaní
  sl: klasifikacija poklicev
  sv: yrkesklassificering
  see: profession, statistical classification, ESCO
  broader: statistical classification

skills:
  bg: умения, компетентности, умение, компетенции
  cs: dovednosti, kompetence, schopnosti
  da: færdigheder, kompetencer, kundskaber
  de: Kompetenzen, Fähigkeiten, Kenntnisse
  el: δεξιότητες, ικανότητες
  en: skills, competences
  es: competencias profesionales, habilidades, ?competencias
  et: oskused, pädevused, oskus, pädevus, kutseoskus
  fi: osaaminen, taidot, taito, kompetenssi, osaamiset
  fr: compétences, savoir-faire
  ga: scileanna, inniúlachtaí, scil
  hr: vještine, kompetencije, sposobnosti
  hu: készségek, kompetenciák, képességek, kompetencia, szaktudás
  it: competenze, abilità
  lt: įgūdžiai, kompetencijos, gebėjimai, įgūdis
  lv: prasmes, kompetences, iemaņas
  mt: ħiliet, kompetenzi
  nl: vaardigheden, competenties, competentie, vakkennis
  pl: umiejętności, kompetencje
  pt: competências, aptidões, aptidão
  ro: competențe, abilități
  sk: zručnosti, kompetencie, schopnosti
  sl: spretnosti, kompetence, veščine, ?znanja
  sv: färdigheter, kompetens, kompetenser
  see: profession, vocational training, qualification, ESCO
  see fr: bilan de compétences

qualification:
  bg: квалификация
  cs: kvalifikace, kvalifikační
  da: kvalifikation
  de: Qualifikation
  el: επαγγελματικά προσόντα, προσόντα
  en: qualification
  es: cualificación, cualificaciones
  et: kvalifikatsioon
  fi: pätevyys, pätevyyden
  fr: qualification professionnelle
  ga: cáilíocht, cáilíochtaí, cáilíochta
  hr: kvalifikacija
  hu: szakképesítés
  it: qualifica professionale
  lt: kvalifikacija
  lv: kvalifikācija
  mt: kwalifika
  nl: kwalificatie
  pl: kwalifikacje
  pt: qualificação profissional, qualificações
  ro: calificare profesională, calificări profesionale
  sk: kvalifikácia, kvalifikácií
  sl: kvalifikacija
  sv: kvalifikationer
  see: skills

ESCO:
  bg: класификация ESCO, ESCO
  cs: klasifikace ESCO, ?ESCO
  da: ESCO-klassifikation, ?ESCO
  de: ESCO-Klassifikation, ESCO
  el: ταξινόμηση ESCO, ?ESCO
  en: ESCO, ESCO classification
  es: clasificación ESCO, ESCO
  et: ESCO klassifikaator, ?ESCO
  fi: ESCO-luokitus, ESCO
  fr: classification ESCO, ESCO
  ga: aicmiú ESCO, ?ESCO
  hr: klasifikacija ESCO, ?ESCO
  hu: ESCO osztályozás, ?ESCO
  it: classificazione ESCO, ?ESCO
  lt: ESCO klasifikatorius, ?ESCO
  lv: ESCO klasifikācija, ESCO
  mt: klassifikazzjoni ESCO, ?ESCO
  nl: ESCO-classificatie, ?ESCO
  pl: klasyfikacja ESCO, ?ESCO
  pt: classificação ESCO, ESCO
  ro: clasificarea ESCO, ?ESCO
  sk: klasifikácia ESCO, ?ESCO
  sl: klasifikacija ESCO, ?ESCO
  sv: ESCO-klassificering, ESCO
  see: skills, classification of occupations, energy performance contracting, white certificates, energy services company

internship:
  bg: стаж, стажант, стажантска програма, практика за студенти
  cs: stáž, odborná praxe, praxe, praktikant
  da: praktikplads, praktikant, praktik, praktikpladser
  de: Praktikum, Praktikant, Praktika, Praktikumsplatz
  el: πρακτική άσκηση, ασκούμενος, stage
  en: internship, traineeship, trainee, work experience
  es: prácticas, becario, prácticas en empresa, prácticas profesionales, prácticas laborales, contrato en prácticas
  et: praktika, praktikant, praktikakoht, praktikandid, praktikakohti
  fi: harjoittelu, harjoittelija, työharjoittelu, harjoittelupaikka
  fr: stage en entreprise, stagiaire, stage
  ga: intéirneacht, oiliúnaí, intéirneachtaí, taithí oibre
  hr: stručna praksa, pripravništvo, vježbenik, pripravnik, praksa
  hu: szakmai gyakorlat, gyakornok, ?gyakorlat, szakmai gyakorlatok
  it: tirocinio, stage, stagista, stage aziendale, praticantato
  lt: praktika, stažuotė, praktikantas, stažuočių
  lv: prakse, praktikants, stažieris
  mt: internship, traineeship, internships
  nl: stage, stagiair, stageplaats, stages
  pl: staż, praktyka studencka, stażysta, praktykant, stażyści, praktykanci
  pt: estágio, estagiário, estágio profissional, estágios profissionais, bolsa de estágio
  ro: stagiu de practică, internship, stagiar, stagii, ?practică, practică studenți, internshipuri
  sk: stáž, odborná prax, prax, praktikant
  sl: praksa, pripravništvo, pripravnik
  sv: praktikplats, praktikant, praktik, praktikplatser
  see: job vacancy, student, student job, apprentice, summer job
  see cs: brigáda, brigádník, brigádníci
  see da: fritidsjob
  see fi: kesätyöpaikka
  see hr: student servis
  see sk: brigáda, brigádnik, brigádnici
  see sl: študentski servis, delo prek študenta
  see sv: feriejobb

trade union:
  bg: профсъюз, синдикат
  cs: odbory, odborová organizace, odborář
  da: fagforening, fagforbund
  de: Gewerkschaft
  el: συνδικάτο, συνδικαλιστική οργάνωση, σωματείο εργαζομένων
  en: trade union, ?unions
  es: sindicato, sindical
  et: ametiühing
  fi: ammattiliitto, ammattiyhdistys, ammattiyhdistyksen
  fr: syndicat
  ga: ceardchumann, ceardchumainn
  hr: sindikat, sindikalni
  hu: szakszervezet, szakszervezetek
  it: sindacato, sindacati, sindacale
  lt: profesinė sąjunga, profsąjunga
  lv: arodbiedrība
  mt: trejdunjin, unjin, unions
  nl: vakbond, vakvereniging
  pl: związek zawodowy, związki zawodowe, związkowiec, związkowcy
  pt: sindicato, sindical
  ro: sindicat
  sk: odbory, odborová organizácia, odborár
  sl: sindikat
  sv: fackförening, fackförbund, facket, ?fack
  see: employment, working time, strike, collective agreement, union leave
  see bg: КНСБ, Подкрепа
  see de: Tariflohn, Gewerkschaftsmitglieder
  see el: ΓΣΕΕ
  see es: CCOO
  see fr: CGT
  see mt: GWU
  see nl: FNV
  see pt: CGTP

strike:
  bg: стачка
  cs: stávka, stávkovat, stávek
  da: strejke
  de: Streik, Streiks
  el: απεργία, απεργίες
  en: ?strike
  es: huelga
  et: streik, streigid
  fi: lakko
  fr: grève
  ga: stailc, stailceanna
  hr: štrajk, štrajkati
  hu: sztrájk, sztrájkok, sztrájkolni
  it: sciopero
  lt: streikas
  lv: streiks
  mt: strajk
  nl: staking
  pl: strajk
  pt: greve
  ro: grevă
  sk: štrajk, štrajkovať
  sl: stavka, stavkati
  sv: strejk
  see: trade union, collective agreement
  broader: labour dispute

collective agreement:
  bg: колективен трудов договор
  cs: kolektivní smlouva
  da: overenskomst
  de: Tarifvertrag, Tarifverträge, Tarifbindung
  el: συλλογική σύμβαση εργασίας, συλλογική σύμβαση
  en: collective agreement
  es: convenio colectivo
  et: kollektiivleping
  fi: työehtosopimus, TES, työehtosopimuksen
  fr: convention collective
  ga: comhaontú comhchoiteann
  hr: kolektivni ugovor
  hu: kollektív szerződés
  it: contratto collettivo, CCNL, contratti integrativi
  lt: kolektyvinė sutartis
  lv: koplīgums
  mt: ftehim kollettiv
  nl: cao, collectieve arbeidsovereenkomst
  pl: układ zbiorowy
  pt: contrato coletivo, convenção coletiva
  ro: contract colectiv
  sk: kolektívna zmluva
  sl: kolektivna pogodba
  sv: kollektivavtal
  see: trade union, pay negotiations, labour law, employment contract, dismissal, strike

family:
  bg: семейство, семеен, семейни
  cs: rodina, rodinný
  da: familie, børnefamilie
  de: Familie, Familien
  el: οικογένεια, οικογενειακός
  en: family, families
  es: familia, ?familiar, familiares
  et: pere, perekond, perekonnad
  fi: perhe, lapsiperhe
  fr: famille, familial
  ga: teaghlach, teaghlaigh, clann
  hr: obitelj, obiteljski
  hu: család, családi
  it: famiglia, ?familiare, famiglie con figli, familiari
  lt: šeima, šeimos, šeimyninis
  lv: ģimene
  mt: familja
  nl: gezin, familie
  pl: rodzina, rodzinny, małżeństwo z dziećmi
  pt: família, ?familiar
  ro: familie, familial, familii cu copii
  sk: rodina, rodinný
  sl: družina, družinski
  sv: familj, barnfamilj
  see: child, parents, mother, father, household, family benefits, single parent, large family
  see es: hijos
  see pt: filhos

parents:
  bg: родители
  cs: rodiče
  da: forældre
  de: Eltern, Elternteil
  el: γονείς, γονιός
  en: parents, parent, parental
  es: padres, progenitores
  et: vanemad, lapsevanem
  fi: vanhemmat
  fr: parents, parental
  ga: tuismitheoirí, tuismitheoir, tuismitheora
  hr: roditelji
  hu: szülők
  it: genitori
  lt: tėvai
  lv: vecāki
  mt: ġenituri
  nl: ouders
  pl: rodzice, rodzic
  pt: ?pais, parental
  ro: părinți
  sk: rodičia
  sl: starši
  sv: föräldrar, förälder
  see: family, mother, father, single parent, large family

child:
  bg: дете, деца, детски
  cs: dítě, děti, dětský
  da: barn, børn
  de: Kind, Kinder
  el: παιδί, παιδιά, παιδικός
  en: child, children, kids
  es: niño, niños, infancia, niña, infantil
  et: laps, lapsed, laste
  fi: lapsi, lapset, lasten
  fr: enfant, enfants, enfance, gamin
  ga: leanbh, leanaí, páistí, linbh, ?páiste
  hr: dijete, djeca, djeteta, dječji
  hu: gyermek, gyerek, gyermekek, gyerekek, kisgyerek
  it: bambino, bambini, infanzia, bimbi
  lt: vaikas, vaikai, mažylis
  lv: bērns, bērni
  mt: tifel, tfal, tifla
  nl: kind, kinderen
  pl: dziecko, dzieci, dzieckiem, dziecięcy, maluch
  pt: criança, crianças, infância, infantil, miúdos
  ro: copil, copii
  sk: dieťa, deti, detský, dieťaťa
  sl: otrok, otroci, otroški
  sv: barn, barnen, barnet
  see: family, baby, toddler, minors, kindergarten, young people
  see el: παιδιών δραστηριότητες

baby:
  bg: бебе
  cs: mimino, miminko, kojenec, miminek
  da: baby, spædbarn, spædbørn
  de: Baby, Babys, Säugling
  el: μωρό, βρέφος
  en: baby, infant, babies
  es: bebé, lactante
  et: beebi, imik
  fi: vauva
  fr: bébés, nourrisson, bébé
  ga: naíonán, naíonáin
  hr: beba, dojenče
  hu: csecsemő, ?baba
  it: neonato, lattanti, bebè
  lt: kūdikis
  lv: mazulis, zīdainis
  mt: tarbija, trabi
  nl: baby, baby's, zuigeling
  pl: niemowlę, niemowlęta, niemowląt
  pt: bebé
  ro: bebeluș
  sk: bábätko, dojča, dojčat
  sl: dojenček, dojenčka
  sv: bebis, spädbarn
  see: child, toddler, minors
  broader: child

young people:
  bg: младежи, младеж, тийнейджър, младежки, юноша
  cs: mládež, mladí lidé, teenager, mladí, dospívající, mladiství
  da: unge, ungdom, teenager
  de: Jugend, Jugendliche, Teenager
  el: ?νέοι, νεολαία, έφηβοι, νεανικός
  en: young people, youth, teenagers, young person, adolescents, teens
  es: jóvenes, juventud, joven, adolescentes, juvenil
  et: noored, teismeline, teismelise
  fi: nuoret, nuoriso, nuori, teini, nuorten
  fr: jeunes, jeunesse, adolescents, ados
  ga: daoine óga, an óige, ógra, déagóir, déagóirí
  hr: mladi, mladež, tinejdžer, mladi ljudi, adolescent
  hu: fiatalok, ifjúság, tinédzser, kamasz
  it: giovani, adolescenti, gioventù
  lt: jaunimas, jaunuoliai, paauglys
  lv: jaunieši, jaunatne, jaunietis, pusaudzis
  mt: żgħażagħ, żgħażugħ, adoloxxent, żagħżugħa
  nl: jongeren, jeugd, tiener
  pl: młodzież, młodzi ludzie, młody, nastolatek, nastolatki
  pt: jovens, juventude, jovem, adolescentes, juvenil
  ro: tineri, tineret, tânăr, adolescenți
  sk: mládež, mladí ľudia, tínedžer, mladí, dospievajúci, tínedžra
  sl: mladi, mladina, mladostnik, najstnik, mladinski
  sv: ungdomar, unga, ungdom, tonåring
  see: child, school, youth centre, youth work, adolescents
  see da: ungdomsskole
  see el: νέων προγράμματα
  see fr: mission locale
  see it: informagiovani
  see sv: ungdomsmottagning

youth centre:
  bg: младежки център, младежки дом
  cs: klub mládeže
  da: ungdomsklub, ungdomshus
  de: Jugendzentrum, Jugendclub, Jugendzentren, Jugendhaus, Jugendtreff
  el: κέντρο νεότητας
  en: youth centre, youth club
  es: centro juvenil, casa de la juventud
  et: noortekeskus, noortekeskused
  fi: nuorisotila, nuorisotalo
  fr: maison des jeunes
  ga: ionad óige, ógchlub
  hr: centar za mlade
  hu: ifjúsági ház
  it: centro giovanile
  lt: jaunimo centras
  lv: jauniešu centrs
  mt: ċentru taż-żgħażagħ
  nl: jongerencentrum, jeugdhuis, jongerencentra, jeugdcentrum, jeugdhuizen, jeugdlokalen, jeugdlokaal
  pl: klub młodzieżowy, świetlica młodzieżowa, centrum młodzieżowe
  pt: centro de juventude
  ro: centru de tineret
  sk: centrum mládeže
  sl: mladinski center
  sv: fritidsgård, ungdomsgård
  see: young people, community centre, cultural centre, youth work

kindergarten:
  bg: детска градина, забавачка
  cs: mateřská škola, školka, mateřinka, MŠ, školek, mateřinek
  da: børnehave, daginstitution, børnehaveplads, børnehavepladser, børnehaver
  de: Kindergarten, Kita, Kinderbetreuung, Kindertagesstätte, Kitaplatz, Kitas
  el: νηπιαγωγείο, παιδικός σταθμός, παιδικός σταθμός ΕΣΠΑ, προσχολική αγωγή
  en: kindergarten, nursery, childcare, preschool, day care, nursery school, daycare
  es: escuela infantil, jardín de infancia, educación infantil, preescolar, parvulario
  et: lasteaed, lastehoid, lasteaiad, lastehoiud
  fi: päiväkoti, varhaiskasvatus, esiopetus, päivähoito, päiväkodit, tarha, päiväkotipaikka, esikoulu
  fr: école maternelle, garde d'enfants, petite enfance, maternelle, garderie
  ga: naíonra, cúram leanaí, réamhscoil, naíonraí, naíscoil
  hr: dječji vrtić, vrtić, predškolski odgoj
  hu: óvoda, gyermekfelügyelet, ovi, gyermekfelügyeleti
  it: scuola dell'infanzia, ?asilo, scuola materna, asilo infantile
  lt: vaikų darželis, darželis, ikimokyklinis ugdymas
  lv: bērnudārzs, pirmsskolas izglītības iestāde, bērnu pieskatīšana, dārziņš, pirmsskola
  mt: kindergarten, childcare, skola tat-tfal żgħar, skola taż-żgħar, nursery
  nl: kinderopvang, kleuterschool, kinderdagverblijf, kinderdagverblijven, peuterspeelzaal, kleuterklas
  pl: przedszkole, opieka nad dziećmi, przedszkolny
  pt: jardim de infância, infantário, pré-escolar, jardins de infância
  ro: grădiniță, îngrijirea copiilor, grădinițe
  sk: materská škola, škôlka, MŠ, škôlok
  sl: vrtec, otroški vrtec, predšolska vzgoja, vrtci, varstvo v vrtcu
  sv: förskola, dagis, barnomsorg, förskolor, förskoleplats, daghem, barndaghem, förskoleplatser
  see: child, primary school, crèche, family, childcare places, childminder, pre-school education
  see pt: creche feliz

crèche:
  bg: ясла, детски ясли
  cs: jesle
  da: vuggestue
  de: ?Krippe, Kinderkrippe, Krabbelstube, Kinderkrippen
  el: βρεφονηπιακός σταθμός
  en: crèche, day nursery
  es: guardería, plaza de guardería, guarderías
  et: lastesõim, sõim
  fi: lastenseimi
  fr: crèche, place en crèche, halte-garderie, multi-accueil
  ga: naíolann, crèche
  hr: jaslice, jaslički
  hu: bölcsőde, bölcsi
  it: asilo nido, nido, asili nido, nidi d'infanzia, nidi, micronidi, servizi prima infanzia, sezioni primavera
  lt: lopšelis
  lv: mazbērnu novietne
  mt: ċentru tal-childcare
  nl: crèche, groepsopvang
  pl: żłobek, żłobki, klub dziecięcy, klub malucha
  pt: creche, vaga em creche
  ro: creșă, creșe, înscriere creșă
  sk: jasle
  sl: jasli
  sv: småbarnsavdelning
  see: kindergarten, nursery fees
  broader: kindergarten

babysitting:
  bg: бавачка, детегледачка, гледане на деца
  cs: hlídání dětí, chůva, paní na hlídání, hlídat děti
  da: babysitter, børnepasning, barnepige, passe børn, børnepasser
  de: Babysitter, Kinderfrau
  el: φύλαξη παιδιών, νταντά, μπέιμπι σίτερ, baby sitter, babysitter
  en: babysitting, babysitter, nanny, baby sitter
  es: niñera, ?canguro, cuidado de niños, babysitter
  et: lapsehoidja, lapsehoid, hoidja, lapsehoiu
  fi: lastenhoitaja, lastenvahti, lapsenvahti, lastenvahdin, lapsenvahdin
  fr: baby-sitting, nounou, baby-sitter, babysitter, nourrice
  ga: feighlíocht leanaí, feighlí leanaí, feighlithe leanaí
  hr: dadilja, čuvanje djece, čuvanje djeteta, teta čuvalica
  hu: bébiszitter, gyermekfelügyelő, dada, gyerekvigyázás, pótnagyi
  it: babysitter, ?tata, baby-sitter, bambinaia
  lt: auklė, vaikų priežiūra
  lv: aukle, bērnu uzraudzība, bērnu auklīte, bērnu auklīšu
  mt: babysitting, min jieħu ħsieb it-tfal, babysitter, nanny
  nl: oppas, babysit, oppassen
  pl: niania, opiekunka do dzieci, opiekunka, opiekunka do dziecka, opiekunek
  pt: ?ama, cuidador de crianças, babysitting, babysitter, baby-sitter, amas, babá
  ro: bonă, babysitter, dădacă, baby-sitter, bonă copii
  sk: opatrovanie detí, opatrovateľka detí, opatrovanie dieťaťa, strážiť deti
  sl: varuška, varstvo otrok, čuvanje otrok
  sv: barnvakt, barnpassning, barnflicka
  see: kindergarten, child, childminder

family benefits:
  bg: детски надбавки, семейни помощи, помощи за дете
  cs: přídavky na děti, přídavky
  da: børnepenge, børneydelse, børne- og ungeydelse
  de: Kindergeld, Familienleistungen, Familienbeihilfe, Kinderzuschlag
  el: οικογενειακά επιδόματα, επίδομα παιδιού, επίδομα τέκνων
  en: family benefits, child benefit, child allowance
  es: prestaciones familiares, ayuda por hijo, ayuda familiar
  et: peretoetused, lapsetoetus, lasterikka pere toetus
  fi: lapsilisä, perhe-etuudet
  fr: allocations familiales, prestations familiales
  ga: sochar leanaí, sochar teaghlaigh
  hr: dječji doplatak, obiteljske naknade, doplatak, naknada za dijete
  hu: családi pótlék, családtámogatás, gyermekvállalási támogatás
  it: assegno unico, assegni familiari, assegno familiare
  lt: vaiko pinigai, išmoka vaikui, vaiko pinigų išmoka
  lv: ģimenes valsts pabalsts, pabalsts bērnam
  mt: allowance tat-tfal, benefiċċji tal-familja, children's allowance
  nl: kinderbijslag, kindgebonden budget, kindergeld, Groeipakket
  pl: świadczenia rodzinne, 500 plus, 800 plus, 800+, zasiłki rodzinne
  pt: abono de família, prestações familiares, abono
  ro: alocație pentru copii, alocație, alocații copii
  sk: prídavok na dieťa, prídavky
  sl: otroški dodatek, družinski prejemki, otroški dodatki
  sv: barnbidrag, barnbidraget
  see: family, social benefits, parental leave, maternity leave, parental allowance, birth grant, paternity leave, maternity benefit
  see bg: еднократна помощ
  see fr: CAF
  see hu: anyasági támogatás
  see lt: vienkartinė išmoka
  see lv: paternitātes pabalsts
  see pt: abono pré-natal
  broader: social benefits

parental leave:
  bg: родителски отпуск
  cs: rodičák, rodičovská dovolená
  da: forældreorlov
  de: Elternzeit, Elternkarenz, Elternurlaub
  el: γονική άδεια
  en: parental leave
  es: permiso parental
  et: vanemapuhkus
  fi: vanhempainvapaa
  fr: congé parental
  ga: saoire tuismitheora
  hr: roditeljski dopust
  hu: szülői szabadság
  it: congedo parentale
  lt: vaiko priežiūros atostogos
  lv: bērna kopšanas atvaļinājums
  mt: leave tal-ġenituri
  nl: ouderschapsverlof
  pl: urlop rodzicielski, urlop wychowawczy
  pt: licença parental
  ro: concediu parental
  sk: rodičovská
  sl: starševski dopust
  sv: föräldraledighet
  see: family benefits, parental allowance, maternity leave, birth grant, maternity benefit, paternity leave
  see es: excedencia por cuidado

parental allowance:
  bg: обезщетение за отглеждане на дете
  cs: rodičovský příspěvek
  da: barselsdagpenge
  de: Elterngeld
  el: επίδομα γονικής άδειας
  en: parental allowance, parental benefit
  es: prestación por nacimiento y cuidado
  et: vanemahüvitis, vanemapalk, emapalk
  fi: vanhempainraha, vanhempainpäiväraha
  fr: allocation parentale
  ga: sochar tuismitheora
  hr: roditeljska naknada
  hu: gyes, GYED
  it: indennità di congedo parentale
  lt: vaiko priežiūros išmoka
  lv: vecāku pabalsts, bērna kopšanas pabalsts
  mt: benefiċċju tal-ġenituri
  nl: ouderschapsuitkering
  pl: świadczenie rodzicielskie
  pt: subsídio parental
  ro: indemnizație creștere copil, indemnizație de creștere
  sk: rodičovský príspevok
  sl: starševsko nadomestilo
  sv: föräldrapenning
  see: parental leave, family benefits, maternity benefit, maternity leave, birth grant, paternity leave
  broader: family benefits

maternity leave:
  bg: майчинство, майчински, отпуск по майчинство
  cs: mateřská dovolená, mateřská
  da: barsel, barselsorlov
  de: Mutterschutz, Mutterschaftsurlaub
  el: άδεια μητρότητας
  en: maternity leave
  es: permiso de maternidad, baja de maternidad, baja maternal, baja por maternidad, bajas por maternidad
  et: emapuhkus
  fi: äitiysloma
  fr: congé maternité, congé de maternité
  ga: saoire mháithreachais
  hr: rodiljni dopust, rodiljni, porodiljni
  hu: szülési szabadság
  it: maternità, congedo di maternità
  lt: motinystės atostogos
  lv: dzemdību atvaļinājums
  mt: leave tal-maternità, maternity leave
  nl: zwangerschapsverlof, moederschapsverlof
  pl: macierzyński, urlop macierzyński
  pt: licença de maternidade
  ro: concediu de maternitate
  sk: materská dovolenka, materská
  sl: porodniška, materinski dopust, porodniški dopust
  sv: mammaledig
  see: parental leave, paternity leave, family benefits, parental allowance, birth grant, maternity benefit

playground:
  bg: детска площадка, площадка за игра
  cs: dětské hřiště, hřiště pro děti
  da: legeplads, legepladser, naturlegeplads
  de: Spielplatz, Kinderspielplatz, Spielplätze, Spielfläche, Spielwiese, Spielwiesen
  el: παιδική χαρά
  en: playground, play area, play park
  es: parque infantil, zona de juegos, área infantil, juegos infantiles, área de juegos
  et: mänguväljak
  fi: leikkipuisto, leikkipaikka, leikkikenttä
  fr: aire de jeux, terrain de jeux, jeux pour enfants, aires de jeux
  ga: clós súgartha, áit súgartha, clóis súgartha
  hr: dječje igralište, igralište
  hu: játszótér, játszóterek
  it: parco giochi, area giochi, giochi per bambini, aree gioco, aree ludiche
  lt: vaikų žaidimų aikštelė, žaidimų aikštelė
  lv: bērnu rotaļu laukums, rotaļlaukums, spēļu laukums, rotaļu laukumi
  mt: bandli, post għal-logħob tat-tfal, playing field, ġnien tat-tfal
  nl: speeltuin, speelplaats, speelplek, speelterrein, speelplein, speelruimte, speelweefsel, speelzone
  pl: plac zabaw, place zabaw, placów zabaw
  pt: ?parque infantil, espaço de jogo e recreio, parques infantis, parquinho
  ro: loc de joacă, teren de joacă, locuri de joacă, terenuri de joacă
  sk: detské ihrisko, detské ihriská
  sl: otroško igrišče
  sv: lekplats, lekpark, lekplatser
  see: child, play equipment, sports ground, playground swing, park, sports facility, playground slide, climbing frame
  see it: scivolo e altalene

holiday camp:
  bg: детски лагер, летен лагер, лагер, летни лагери
  cs: letní tábor, dětský tábor, příměstský tábor, tábor
  da: feriekoloni, sommerlejr, ferieaktiviteter
  de: Ferienlager, Ferienprogramm, Sommercamp, Stadtranderholung, Ferienangebot, Ferienbetreuung, Ferienspiele
  el: παιδική κατασκήνωση, θερινό πρόγραμμα, κατασκήνωση παιδιών
  en: summer camp, holiday camp, holiday club, kids camp
  es: campamento de verano, ?colonias, campamentos, campamento urbano, campamentos de verano, escuela de verano
  et: laste suvelaager, suvelaager, noortelaager, laagrid, suvelaagrid, lastelaager
  fi: lasten kesäleiri, kesäleiri
  fr: colonie de vacances, centre de loisirs, centre aéré, colo
  ga: campa samhraidh, campaí samhraidh
  hr: ljetni kamp, dječje ljetovanje, kamp za djecu, kolonija
  hu: gyermektábor, nyári tábor, táborok, gyerektábor, napközis tábor
  it: centro estivo, colonia estiva, campi estivi, centri estivi
  lt: vaikų stovykla, vasaros stovykla, stovykla
  lv: bērnu nometne, vasaras nometne, nometnes
  mt: skola sajf, SkolaSajf, summer school
  nl: zomerkamp, vakantiekamp, vakantieaanbod, speelpleinwerking
  pl: ?kolonie, półkolonie, obóz letni, obóz, wakacje dla dzieci, zimowisko
  pt: colónia de férias, campo de férias, ATL, férias desportivas
  ro: tabără de vară, tabără școlară, tabere, tabără, tabere de vară
  sk: letný tábor, detský tábor, denný tábor, tábor
  sl: letovanje otrok, poletni tabor, tabor, počitniško varstvo, kolonija
  sv: sommarläger, kollo, lovaktiviteter
  see: school holidays, child, after-school care, extracurricular activities
  see bg: зелено училище
  see ga: coláiste samhraidh, coláistí samhraidh
  see pt: atividades de tempos livres, ocupação de tempos livres

wedding:
  bg: сватба, граждански брак, сватбен, женитба
  cs: svatba, svatební obřad, svatební, svateb, sňatek
  da: bryllup, vielse, gifte sig, blive gift, vielser på rådhus
  de: Hochzeit, Trauung, Eheschließung, heiraten, Standesamtliche Trauung
  el: γάμος, πολιτικός γάμος
  en: wedding, civil ceremony, marriage ceremony, wedding reception
  es: boda, matrimonio civil, celebración de bodas, casarse por lo civil, banquete de boda, casarse
  et: pulmad, abielu sõlmimine, abiellumine, pulmakorraldus, abiellumise
  fi: häät, vihkiminen, naimisiin, siviilivihkiminen, vihkimisen, siviilivihkimisen
  fr: mariage civil, cérémonie de mariage, se marier
  ga: bainis, pósadh sibhialta, póstaí sibhialta, pósadh eaglaise, bainiseacha, bainise
  hr: vjenčanje, svadba, vjenčati se, vjenčani
  hu: esküvő, házasságkötés, házasodni, polgári esküvő
  it: matrimonio civile, nozze, sposarsi in comune, sposarsi, matrimonio in comune, fare il matrimonio
  lt: vestuvės, santuokos registravimas, santuoka bažnyčioje
  lv: ?kāzas, laulību ceremonija, laulību reģistrācija, precības, kāzu organizēšana
  mt: tieġ, żwieġ ċivili, tiġijiet, wedding
  nl: bruiloft, trouwen, trouwerij, huwelijksfeest
  pl: ślub, wesele, ślub cywilny, ślubny
  pt: boda, casamento civil, cerimónia de casamento, casar pelo civil, festa de casamento, copo-d'água, casar
  ro: nuntă, căsătorie civilă, cununie, cununie civilă, mă căsătoresc
  sk: svadba, sobáš, svadobný, svadieb
  sl: poroka, sklenitev zakonske zveze, poročiti, poročni, svatba
  sv: bröllop, vigsel, borgerlig vigsel, gifta sig
  see: marriage, civil registry, wedding venue, civil wedding
  see fr: dossier de mariage, traiteur mariage
  see it: wedding planner
  see mt: għarusa
  see sv: vigselförrättare

given name:
  bg: собствено име, популярни имена, име, имена, имена на деца
  cs: křestní jméno, jména dětí, četnost jmen, jméno
  da: fornavn, navnestatistik, babynavn, navne, populære navne, drengenavne
  de: Vorname, Vornamen, beliebteste Vornamen, Babynamen, beliebte Vornamen
  el: μικρό όνομα, ονόματα παιδιών, όνομα
  en: given name, first name, baby names
  es: nombre de pila, nombres de recién nacidos, nombres de niños, nombres de bebé
  et: eesnimi, eesnimed, nimed
  fi: etunimi, etunimet, vauvan nimi, nimitilasto
  fr: prénom, prénoms, prénoms des nouveau-nés
  ga: céadainm, ainmneacha leanaí
  hr: osobno ime, imena djece, ?ime, imena
  hu: keresztnév, utónév, babanév
  it: nome di battesimo, nomi dei nati, nome per bambini
  lt: vardas, vaikų vardai
  lv: personvārds, bērnu vārdi, ?vārdi
  mt: isem il-persuna, ismijiet tat-trabi, isem, ismijiet
  nl: voornaam, voornamen, babynamen
  pl: imię, imiona nadawane dzieciom, imiona, imiona dzieci
  pt: nome próprio, nomes de bebés
  ro: prenume, prenumele copiilor, nume de copii, nume de fete, nume de băieți
  sk: krstné meno, mená detí
  sl: osebno ime, imena otrok, ?ime, imena
  sv: förnamn, tilltalsnamn, namnstatistik, babynamn, vanligaste namnen
  see: birth, civil registry, surname, name
  see ga: ainmneacha
  see hu: névnap
  see lv: vārda diena

surname:
  bg: фамилно име, фамилия
  cs: příjmení
  da: efternavn
  de: Nachname, Familienname
  el: επώνυμο, επίθετο οικογένειας
  en: surname, last name, family name
  es: apellido
  et: perekonnanimi, perenimi
  fi: sukunimi
  fr: nom de famille, patronyme
  ga: sloinne, sloinnte
  hr: prezime, prezimena
  hu: vezetéknév
  it: cognome
  lt: pavardė, pavardžių
  lv: uzvārds
  mt: kunjom
  nl: achternaam, familienaam
  pl: nazwisko
  pt: apelido, sobrenome
  ro: nume de familie
  sk: priezvisko
  sl: priimek, priimki
  sv: efternamn
  see: given name

pet:
  bg: домашен любимец, домашни любимци, домашно животно
  cs: domácí mazlíček, domácí zvíře, mazlíčci, domácí mazlíčci
  da: kæledyr
  de: Haustier, Haustiere
  el: κατοικίδιο, ζώο συντροφιάς
  en: pets, companion animal, domestic animal
  es: mascota, animal de compañía, animal doméstico
  et: lemmikloom, lemmikloomad
  fi: lemmikki, lemmikkieläin, lemmikin, lemmikkieläimen
  fr: animal de compagnie, animaux domestiques
  ga: peata, ainmhí peata, peataí
  hr: kućni ljubimac, kućni ljubimci, ljubimci
  hu: kisállat, háziállat, kedvtelésből tartott állat, háziállatok
  it: animale domestico, animale da compagnia
  lt: gyvūnas augintinis, augintinis
  lv: mājdzīvnieks, lolojumdzīvnieks
  mt: annimal domestiku, annimal tad-dar, annimali domestiċi, pets
  nl: huisdier, huisdieren
  pl: zwierzę domowe, zwierzęta domowe
  pt: animal de companhia, animal de estimação, animais de estimação, animais de companhia, pets
  ro: animal de companie, pet, animal de casă
  sk: domáce zviera, domáci miláčik, domáce zvieratá, miláčikovia
  sl: hišni ljubljenček, domača žival, ljubljenčki
  sv: sällskapsdjur, husdjur
  see: dog, cat, hamster, pet shop, animal shelter, veterinary medicine, rabbit, hare
  see lt: zooprekės, gyvūnų prekės
  see lv: zoo preces
  see sv: marsvin

cat:
  bg: котка, котешки
  cs: kočka, koček
  da: kat
  de: Katze, Katzen
  el: γάτα
  en: cat, cats
  es: gato, gatos, felino
  et: kass
  fi: kissa
  fr: ?chat, chats
  ga: cat, cait
  hr: mačka, mačak
  hu: macska, macskák, cica
  it: gatto, gatti, felino, feline
  lt: katė, kačių
  lv: kaķis
  mt: qattus, qtates
  nl: kat, poes, katten
  pl: kot, koty, kotów
  pt: gato
  ro: pisică
  sk: mačka, mačiek
  sl: mačka, maček
  sv: katt
  see: pet, stray animals, rabbit, pet shop, hare
  broader: pet

dog:
  bg: куче, кучета, кучешки, кучето, пес
  cs: pes, psi, psa, psů, štěně
  da: hund, hvalp
  de: Hund, Hunde, Hündin, Welpe
  el: σκύλος, σκύλοι
  en: dog, dogs, puppy
  es: perro, perros, cachorro
  et: koer, koerad, kutsikas
  fi: koira, koirat, pentu, pennun
  fr: chien, chiens
  ga: madra, madraí, coileán, coileáin
  hr: pas, psi, psa, štene, pseći
  hu: kutya, eb, kölyökkutya
  it: cane, cani, cagnolino
  lt: šuo, šunys
  lv: suns, suņi, kucēns
  mt: kelb, klieb, ġeru
  nl: hond, honden, puppy
  pl: pies, psy, psa, psów, szczeniak
  pt: cão, cães, cadela, cachorro
  ro: câine, câini, cățel, cățeluș, căței
  sk: pes, psy, psa, psov, šteňa
  sl: pes, psi, psa, psov, kuža
  sv: hund, hundar, valp
  see: pet, dog tax, dog register, dog park, animal shelter, dog breed, dog waste
  broader: pet
  see bg: разходка на кучета
  see da: hundetræning
  see en: dog walking
  see ga: ceadúnas madra
  see hr: škola za pse
  see it: passeggiare il cane
  see sl: pasja šola
  see sv: hundägare

dog park:
  bg: площадка за кучета
  cs: psí hřiště
  da: hundeskov
  de: Hundewiese, Hundeauslauf, Hundeauslaufgebiet, Hundezone, Hundefreilauf, Hundeauslauffläche, Hundeauslaufflächen, Hundefreilauffläche
  el: πάρκο σκύλων
  en: dog park, off-leash area
  es: pipicán, parque canino, área canina, parque para perros, pipicanes
  et: koerte jalutusväljak, koerapark, koertepark, koerapargi
  fi: koirapuisto
  fr: espace canin, canisite, parc à chiens, parc canin, caniparc
  ga: páirc madraí
  hr: park za pse
  hu: kutyafuttató
  it: area cani, area sgambamento, sgambamento, sgambatura, aree per cani
  lt: šunų vedžiojimo aikštelė
  lv: suņu pastaigu laukums
  mt: ġnien tal-klieb, dog park
  nl: hondenlosloopgebied, hondenloopzone, hondenweide, losloopzone, hondenuitlaatplaats, losloopgebied, hondenuitlaatgebied, hondenlosloopzone, hondenlosloopzones, hondenlosloopweide, hondenspeelweide, uitlaatplaats, uitrengebied
  pl: wybieg dla psów, psie parki, psi park
  pt: parque canino
  ro: parc pentru câini, parcuri pentru câini
  sk: výbeh pre psov
  sl: pasji park
  sv: hundrastgård
  see: dog, park, dog register, dog breed, dog waste, dog ban

zoo:
  bg: зоопарк, зоологическа градина
  cs: zoologická zahrada, zoo
  da: zoologisk have, dyrepark, zoo
  de: Zoo, Tierpark, Tiergarten, Zoos, Wildpark
  el: ζωολογικός κήπος
  en: zoo, wildlife park, animal park
  es: zoológico, parque zoológico, zoo, zoos
  et: loomaaed, loomaaiad, loomaaedu
  fi: eläintarha, eläinpuisto
  fr: zoo, parc zoologique, parc animalier, zoos
  ga: zú
  hr: zoološki vrt, ZOO, zoološki
  hu: állatkert, vadaspark, állatkertek
  it: zoo, giardino zoologico, bioparco, parco faunistico
  lt: zoologijos sodas
  lv: zoodārzs, zooloģiskais dārzs
  mt: żu, ġnien żooloġiku
  nl: dierentuin, dierenpark
  pl: ogród zoologiczny, zoo
  pt: jardim zoológico, parque zoológico, zoo, jardins zoológicos, zoológico
  ro: grădină zoologică, zoo
  sk: zoologická záhrada, zoo
  sl: živalski vrt, živalski vrtovi, ZOO
  sv: djurpark, zoo
  see: sights, park, aquarium, wildlife park
  see fi: Korkeasaari
  see nl: Artis
  see sv: Skansen

aquarium:
  bg: аквариум
  cs: akvárium
  da: akvarium
  de: Aquarium
  el: ενυδρείο
  en: aquarium
  es: acuario
  et: akvaarium
  fi: akvaario
  fr: aquarium
  ga: uisceadán, uisceadáin
  hr: akvarij
  hu: akvárium, akváriumok
  it: acquario
  lt: akvariumas
  lv: akvārijs
  mt: akkwarju
  nl: aquarium
  pl: oceanarium, oceanaria, akwarium
  pt: aquário, oceanário
  ro: acvariu, acvarii
  sk: akvárium, akvárií
  sl: akvarij
  sv: akvarium
  see: zoo

park:
  bg: парк, градска градина, паркове
  cs: městský park, park, ?parky, parčík
  da: park, bypark, ?have, parkanlæg
  de: Park, Grünanlage, Stadtpark, Parkanlage
  el: πάρκο, άλσος, δημόσιος κήπος, κήποι δημόσιοι
  en: park, public garden, city park, parks, public park
  es: parque, parque público, jardín público, ?jardines
  et: park, linnapark, pargid, pargiala, linnapargi
  fi: puisto, puistot, kaupunkipuisto
  fr: parc, jardin public, parcs et jardins, square, parc public
  ga: páirc phoiblí, gairdín poiblí
  hr: park, perivoj, gradski park
  hu: park, közpark, városliget, parkok, közparkok
  it: parco, giardino pubblico, villa comunale, parco pubblico
  lt: parkas, skveras, miesto parkas
  lv: parks, skvērs, pilsētas parks
  mt: ġnien pubbliku, park, parks
  nl: park, stadspark, plantsoen, wandelpark
  pl: park miejski, park, skwer
  pt: parque, jardim público, parque urbano, jardins públicos, ?jardins
  ro: parc, grădină publică, parcuri, parcul, parcuri publice
  sk: mestský park, park, parky
  sl: park, mestni park, parki
  sv: park, stadspark, parker, parkområde
  see: green space, playground, leisure
  broader: green space

garden:
  bg: градина, градинарство, цветна градина
  cs: zahrada, zahrádka
  da: havebrug, køkkenhave, ?have
  de: Garten, Gärtnern
  el: κήπος, κηπουρική
  en: garden
  es: jardinería, ?jardín, huerto
  et: aed, aiandus, aiad, aiamaa
  fi: puutarha, kasvimaa
  fr: jardinage, potager, jardin
  ga: gairdín, garraíodóireacht, gairdíní
  hr: vrt, vrtlarstvo, okućnica
  hu: kert, kertészkedés, kertek, veteményes
  it: giardino, giardinaggio, orto
  lt: sodas, daržas, sodininkystė
  lv: dārzs, dārzkopība
  mt: ġnien, ġardinaġġ
  nl: tuin, moestuin, tuinieren
  pl: ogród, ogródek
  pt: jardinagem, ?jardim, ?horta
  ro: grădină, grădini
  sk: záhrada, záhradka
  sl: vrt, vrtovi
  sv: trädgård
  see: park, plant, botanical garden, allotment, gardener, community garden
  see bg: двор
  see cs: zahradnictví
  see fi: piha
  see lt: vejos priežiūra
  see mt: bidwi tal-ġonna
  see sk: záhradníctvo
  see sv: odla grönsaker

botanical garden:
  bg: ботаническа градина
  cs: botanická zahrada
  da: botanisk have
  de: Botanischer Garten
  el: βοτανικός κήπος
  en: botanical garden
  es: jardín botánico
  et: botaanikaaed
  fi: kasvitieteellinen puutarha
  fr: jardin botanique
  ga: gairdín luibheolaíoch
  hr: botanički vrt
  hu: botanikus kert
  it: orto botanico, giardino botanico
  lt: botanikos sodas
  lv: botāniskais dārzs
  mt: ġnien botaniku, ġonna botaniċi
  nl: botanische tuin, plantentuin
  pl: ogród botaniczny
  pt: jardim botânico
  ro: grădină botanică
  sk: botanická záhrada
  sl: botanični vrt
  sv: botanisk trädgård
  see: garden, gardener, allotment, community garden
  broader: garden

allotment:
  bg: градска зеленчукова градина
  cs: zahrádkářská kolonie
  da: kolonihave
  de: Kleingarten, Schrebergarten, Kleingärten, Schrebergärten
  el: δημοτικός λαχανόκηπος
  en: allotment, garden plot
  es: huerto urbano
  et: aianduskrunt
  fi: siirtolapuutarha, viljelypalsta
  fr: jardins familiaux, jardins ouvriers
  ga: cuibhrinn
  hr: gradski vrtovi
  hu: kiskert
  it: orto urbano, orti, orti urbani, orti comunali, orti sociali
  lt: kolektyvinis sodas
  lv: mazdārziņš
  mt: ġnien urban
  nl: volkstuin, volkstuinpark, volkstuincomplex
  pl: rodzinny ogród działkowy, działkowcy, ogródki działkowe, ogrody działkowe
  pt: horta urbana
  ro: grădină urbană
  sk: záhradkárska osada
  sl: vrtički, vrtičkar
  sv: koloniträdgård, odlingslott, kolonilott
  see: garden, community garden, botanical garden, gardener
  broader: garden

barbecue area:
  bg: място за барбекю, ?огнище, барбекю, скара
  cs: ohniště, grilovací místo, gril, grilování
  da: bålplads, grillplads, grille, grillpladser, bålpladser
  de: Grillplatz, Feuerstelle, grillen, Grillstelle
  el: υπαίθριο μπάρμπεκιου
  en: barbecue area, campfire site, barbecue, BBQ
  es: barbacoas, barbacoa, áreas recreativas
  et: lõkkekoht, grillimiskoht, lõkkeplats, grillimine, lõkkekohti
  fi: nuotiopaikka, grillipaikka, grillata, grillikatos, grillikatoksen
  fr: barbecue public, barbecue
  ga: láthair bharbaiciú
  hr: mjesto za roštilj, roštilj, gradele
  hu: tűzrakóhely, grillezés, szalonnasütés, grillezni
  it: area barbecue, barbecue, grigliata
  lt: laužavietė, kepsninė, šašlykai
  lv: ugunskura vieta, grils, ugunskurs
  mt: post għall-barbikju, BBQ, barbikju
  nl: barbecueplek, barbecue, barbecueën
  pl: miejsce na ognisko, grill miejski, grill, grillowanie, ognisko, miejsca na grilla, miejsca do grillowania
  pt: churrasco, grelhadores
  ro: zonă de grătar, grătar
  sk: ohnisko, miesto na grilovanie, gril, grilovanie, opekačka
  sl: kurišče, žar, roštilj
  sv: grillplats, eldplats, grilla, grillplatser
  see: park, hiking, picnic area, hikers' shelter
  see cs: táborák
  see da: shelter
  see fi: laavu
  see hu: pihenőhely
  see lt: poilsiavietė, laužaviečių
  see lv: atpūtas vieta
  see sv: vindskydd, rastplats natur

picnic area:
  bg: място за пикник, пикник, пикници
  cs: piknikové místo
  da: picnicplads
  de: Picknickplatz
  el: χώρος πικνίκ
  en: picnic area, picnic, picnic spots
  es: merendero, zona de picnic, picnic, mesas de picnic, área de picnic
  et: piknikukoht, piknikukohti
  fi: piknikpaikka
  fr: aire de pique-nique, pique-nique
  ga: láthair phicnicí
  hr: izletište, piknik zona, piknik, piknici
  hu: piknikezőhely
  it: area picnic, area di sosta attrezzata, picnic
  lt: iškylavietė, poilsiaviečių
  lv: piknika vieta
  mt: post għall-pikniks
  nl: picknickplaats, picknicken
  pl: miejsce piknikowe
  pt: parque de merendas, zona de piquenique, piquenique
  ro: loc de picnic, picnic, locuri de picnic
  sk: piknikové miesto
  sl: prostor za piknik, piknik
  sv: picknick
  see: barbecue area, picnic table

amusement park:
  bg: увеселителен парк, лунапарк
  cs: zábavní park, lunapark
  da: forlystelsespark, tivoli, forlystelser
  de: Freizeitpark, Vergnügungspark
  el: λούνα παρκ, θεματικό πάρκο
  en: amusement park, theme park, fun park
  es: parque de atracciones, parque temático
  et: lõbustuspark, teemapark, lõbustuspargid, teemapargi
  fi: huvipuisto, teemapuisto
  fr: parc d'attractions, parc à thème
  ga: páirc siamsaíochta, páirc théama
  hr: zabavni park, tematski park
  hu: vidámpark, élménypark, vidámparkok, élményparkok
  it: parco divertimenti, parco a tema, luna park
  lt: pramogų parkas, atrakcionai
  lv: atrakciju parks, atrakciju laukums
  mt: park tad-divertiment
  nl: pretpark, attractiepark
  pl: park rozrywki, wesołe miasteczko, lunapark
  pt: parque de diversões, parque temático
  ro: parc de distracții, parc tematic, parcuri de distracții
  sk: zábavný park, lunapark
  sl: zabaviščni park, tematski park
  sv: nöjespark, temapark, tivoli
  see: leisure, sights, circus, water park, merry-go-round, ropes course, funfair
  see bg: приключенски парк
  see da: Legoland, Djurs Sommerland
  see en: rollercoaster
  see fi: Linnanmäki, Särkänniemi
  see hr: adrenalinski park
  see hu: kalandpark
  see it: giostre, Gardaland
  see nl: Efteling
  see ro: parc de aventură
  see sl: adrenalinski park
  see sv: Liseberg, Gröna Lund

circus:
  bg: цирк
  cs: cirkus
  da: cirkus
  de: Zirkus
  el: τσίρκο, τσίρκο παράσταση
  en: circus
  es: circo
  et: tsirkus
  fi: sirkus, sirkuksen
  fr: cirque
  ga: sorcas, sorcais
  hr: cirkus
  hu: cirkusz
  it: circo
  lt: cirkas
  lv: cirks
  mt: ċirku
  nl: circus
  pl: cyrk
  pt: circo
  ro: circ
  sk: cirkus
  sl: cirkus
  sv: cirkus
  see: amusement park, funfair, merry-go-round, ropes course, water park

spa:
  bg: спа, спа център, минерални бани, уелнес
  cs: lázně, wellness, lázeňský, termály
  da: spa, wellness, kurbad, badeanstalt
  de: Wellness, Therme, Heilbad, Thermalbad
  el: σπα, ιαματικά λουτρά, spa, θερμά λουτρά
  en: spa, wellness, thermal baths, spas
  es: balneario, termas, aguas termales, spa, baños termales
  et: spaa, veekeskus
  fi: kylpylä, hyvinvointikeskus, hyvinvointikeskuksen
  fr: thermes, station thermale, bien-être, spas
  ga: spá, folláine, spánna
  hr: toplice, lječilište, wellness, terme, toplički
  hu: gyógyfürdő, termálfürdő, wellness, fürdő, termál
  it: terme, stabilimento termale, benessere, centro benessere
  lt: SPA centras, sanatorija, kurortas, SPA
  lv: SPA, kūrorts, sanatorija
  mt: spa, banjijiet termali, spas
  nl: wellness, kuuroord, thermen, welness, thermaal bad
  pl: uzdrowisko, spa, wellness, termy
  pt: termas, estância termal, spa, spas, banhos termais
  ro: stațiune balneară, spa, băi termale, ?băi, tratament balnear
  sk: kúpele, wellness, termálne kúpalisko, kúpeľný, termál
  sl: toplice, zdravilišče, termalno kopališče, terme, wellness
  sv: spa, kurort, varmbad
  see: swimming pool, tourism, sauna, massage, hot spring, health resort
  see bg: джакузи
  see cs: vířivka, vířivek
  see et: spaahotell, spaahotelli
  see fi: kylpylähotelli
  see fr: hammam
  see hr: jacuzzi
  see pl: jacuzzi
  see sk: vírivka
  see sl: jacuzzi
  see sv: kallbadhus, spahotell

sauna:
  bg: сауна
  cs: sauna
  da: sauna
  de: Sauna, Saunen
  el: σάουνα
  en: sauna
  es: sauna
  et: saun
  fi: sauna
  fr: sauna
  ga: sauna
  hr: sauna
  hu: szauna, szaunák
  it: sauna
  lt: pirtis, pirčių
  lv: pirts
  mt: sawna
  nl: sauna, sauna's
  pl: sauna, łaźnia
  pt: sauna
  ro: saună
  sk: sauna
  sl: savna
  sv: bastu, bastur
  see: spa, hot spring, massage

running:
  bg: бягане, бягам, бегач, джогинг, крос
  cs: běh, běžec, jogging, závody v běhu
  da: løb, jogge, løbetur
  de: ?Laufen, Joggen, joggen gehen
  el: τρέξιμο, δρομέας
  en: ?running, jogging, runner
  es: ?correr, carrera popular, running, corredor, carreras populares
  et: jooksmine, jooks, jooksja, jooksuvõistlus
  fi: juoksu, juosta, lenkkeily, hölkkä
  fr: course à pied, jogging, footing, courir
  ga: ?rith, bogshodar, reathaí
  hr: trčanje, trčati, trkač, utrka, jogging
  hu: ?futás, futni, futó, kocogás
  it: corsa a piedi, podismo, jogging, running
  lt: bėgimas, bėgti
  lv: skriešana, skriet, skrējiens, skrējējs
  mt: ġiri, tiġrija, tiġrijiet
  nl: hardlopen, joggen, rennen, hardloper
  pl: bieganie, biegać, bieg, biegacz, pobiegać
  pt: corrida a pé, correr
  ro: alergare, alerg, jogging
  sk: beh, behať, bežec, jogging
  sl: ?tek, tekači, teči, jogging
  sv: löpning, löpa, springa, jogga
  see: sport, running route, marathon, athletics, hiking, half marathon
  broader: sport
  see el: μαραθώνιος Αθήνας
  see fi: pururata
  see ga: parkrun

marathon:
  bg: маратон
  cs: maraton
  da: maraton
  de: Marathon
  el: μαραθώνιος
  en: marathon
  es: maratón
  et: maraton
  fi: maraton
  fr: marathon
  ga: maratón, maratóin
  hr: maraton
  hu: maraton
  it: maratona
  lt: maratonas
  lv: maratons
  mt: maratona, marathon
  nl: marathon
  pl: maraton
  pt: maratona
  ro: maraton, maratoane
  sk: maratón
  sl: maraton
  sv: maraton
  see: running, half marathon, road race, athletics, running route
  broader: running

athletics:
  bg: лека атлетика
  cs: atletika
  da: atletik
  de: Leichtathletik
  el: στίβος
  en: athletics, track and field
  es: atletismo
  et: kergejõustik
  fi: yleisurheilu
  fr: athlétisme
  ga: lúthchleasaíocht
  hr: atletika
  hu: atlétika
  it: atletica leggera, atletica
  lt: lengvoji atletika
  lv: vieglatlētika
  mt: atletika
  nl: atletiek
  pl: lekkoatletyka, lekkoatletyczny
  pt: atletismo
  ro: atletism
  sk: atletika
  sl: atletika
  sv: friidrott
  see: running, running route, marathon, half marathon
  broader: sport

basketball game:
  bg: баскетбол, баскетболен
  cs: basketbal, basket
  da: basketball
  de: Basketball
  el: μπάσκετ, μπάσκετ ομάδα
  en: basketball
  es: baloncesto, básquet
  et: korvpall
  fi: koripallo
  fr: basket-ball, basket
  ga: cispheil
  hr: košarka, košarkaški
  hu: kosárlabda
  it: pallacanestro, basket
  lt: krepšinis
  lv: basketbols
  mt: basketball
  nl: basketbal
  pl: koszykówka, koszykarski
  pt: basquetebol, basquete
  ro: baschet
  sk: basketbal, basket
  sl: košarka, košarkarski
  sv: basket, basketboll
  see: tennis, volleyball, handball, ball sports, basketball court, sport, football, sports facility
  see et: korvpalliklubi
  see fi: salibandy
  see ga: iomáint, iománaíocht, camógaíocht
  see lv: florbols
  see mt: netball
  see sv: innebandy
  broader: ball sports

tennis:
  bg: тенис
  cs: tenis
  da: tennis
  de: Tennis
  el: τένις, τέννις
  en: tennis
  es: tenis
  et: tennis
  fi: tennis
  fr: tennis
  ga: leadóg
  hr: tenis
  hu: tenisz
  it: tennis
  lt: tenisas
  lv: teniss
  mt: tennis
  nl: tennis
  pl: tenis
  pt: ténis
  ro: tenis
  sk: tenis
  sl: tenis
  sv: tennis
  see: basketball game, tennis court, volleyball, handball, badminton, padel, rugby
  broader: ball sports

volleyball:
  bg: волейбол
  cs: volejbal
  da: volleyball
  de: Volleyball
  el: βόλεϊ
  en: volleyball
  es: voleibol
  et: võrkpall
  fi: lentopallo
  fr: volley, volley-ball
  ga: eitpheil
  hr: odbojka
  hu: röplabda
  it: pallavolo, volley
  lt: tinklinis
  lv: volejbols
  mt: volleyball
  nl: volleybal
  pl: siatkówka
  pt: voleibol, vólei
  ro: volei
  sk: volejbal
  sl: odbojka
  sv: volleyboll
  see: basketball game, tennis, handball, tennis court, badminton, padel, rugby
  broader: ball sports

handball:
  bg: хандбал
  cs: házená
  da: håndbold
  de: Handball
  el: χάντμπολ
  en: handball
  es: balonmano
  et: käsipall
  fi: käsipallo
  fr: handball
  ga: liathróid láimhe Oilimpeach
  hr: rukomet
  hu: kézilabda
  it: pallamano
  lt: rankinis
  lv: handbols
  mt: handball
  nl: handbal
  pl: piłka ręczna
  pt: andebol, handebol
  ro: handbal
  sk: hádzaná
  sl: rokomet
  sv: handboll
  see: basketball game, volleyball, tennis, tennis court, badminton, padel, rugby
  broader: ball sports

ball sports:
  bg: спортове с топка
  cs: míčové sporty
  da: boldsport
  de: Ballsport
  el: αθλήματα με μπάλα
  en: ball sports
  es: deportes de pelota
  et: pallimängud
  fi: palloilu
  fr: sports de balle
  ga: spóirt liathróide
  hr: sportovi s loptom
  hu: labdajátékok
  it: sport con la palla
  lt: sportas su kamuoliu
  lv: bumbu spēles
  mt: sports tal-ballun
  nl: balsport
  pl: sporty z piłką
  pt: desportos com bola
  ro: sporturi cu minge
  sk: loptové športy
  sl: športi z žogo
  sv: bollsport
  see: basketball game, football, tennis, volleyball, tennis court
  broader: sport

water sports:
  bg: водни спортове
  cs: vodní sporty
  da: vandsport
  de: Wassersport
  el: θαλάσσια σπορ
  en: water sports
  es: deportes acuáticos
  et: veesport
  fi: vesiurheilu
  fr: sports nautiques
  ga: spóirt uisce
  hr: vodeni sportovi
  hu: vízi sportok
  it: sport acquatici
  lt: vandens sportas
  lv: ūdenssports
  mt: sports tal-ilma
  nl: watersport
  pl: sporty wodne
  pt: desportos náuticos
  ro: sporturi nautice
  sk: vodné športy
  sl: vodni športi
  sv: vattensport
  see: surfing, rowing, canoeing, sailing, sport, marina, bathing place, scuba diving
  see el: καταδύσεις θάλασσα
  see ga: bádóireacht
  see lt: irklentė
  see lv: SUP dēlis
  see pt: aulas de surf
  see sl: supanje
  broader: sport

canoeing:
  bg: каяк, каяци
  cs: vodáctví, kanoe, loďka, kajak
  da: kajak, kano
  de: Kanu, Kajak, Paddeln
  el: καγιάκ
  en: kayak, canoe, canoeing
  es: piragüismo, kayak
  et: süsta, kajak, kanuu
  fi: melonta, kajakki
  fr: canoë, kayak
  ga: canúáil, curach, cadhcáil
  hr: kajak
  hu: kajak-kenu, kajak
  it: canoa, kayak
  lt: baidarė
  lv: laivošana, kajaks
  mt: kajakk, kayak
  nl: kanoën, kano, kajak
  pl: kajakarstwo, spływ kajakowy, kajaki, kajak
  pt: canoagem
  ro: caiac
  sk: vodáctvo, kanoe, kajak, splav
  sl: kajak, kajakaštvo
  sv: kanot, paddling, kajak
  see: water sports, canoe route, sailing, surfing, rafting, scuba diving, rowing
  broader: water sports

sailing:
  bg: ветроходство, яхтинг
  cs: jachting
  da: sejlsport, sejle
  de: Segeln, Segelsport
  el: ιστιοπλοΐα, ιστιοπλοΐα αγώνες
  en: sailing
  es: vela deportiva, ?vela
  et: purjetamine, purjekas
  fi: purjehdus
  fr: ?voile
  ga: seoltóireacht
  hr: jedrenje, jedriti
  hu: vitorlázás, vitorlázni
  it: vela sportiva, ?vela
  lt: buriavimas
  lv: burāšana
  mt: tbaħħir bil-qlugħ, sailing
  nl: zeilen, zeilsport
  pl: żeglarstwo, żeglarz
  pt: ?vela
  ro: navigație cu vele
  sk: plachtenie
  sl: jadranje
  sv: segling, segla
  see: water sports, canoeing, surfing, rafting, scuba diving, rowing
  broader: water sports

climbing:
  bg: катерене, скално катерене, катеря се, катерач
  cs: lezení, lezec, lézt
  da: klatring
  de: Klettern, Bouldern
  el: αναρρίχηση
  en: climbing, bouldering, rock climbing
  es: escalada, escalar
  et: ronimine, ronimise
  fi: kiipeily
  fr: escalade
  ga: dreapadóireacht
  hr: penjanje, penjati, penjač
  hu: sziklamászás
  it: arrampicata
  lt: laipiojimas
  lv: klinšu kāpšana
  mt: tixbit, tixbit tal-blat
  nl: klimmen, boulderen
  pl: wspinaczka, wspinać się
  pt: escalada, escalar
  ro: escaladă, cățărare
  sk: lezenie, liezť
  sl: plezanje, plezati, plezalec
  sv: klättring, bergsklättring
  see: sport, hiking, mountaineering, climbing wall, mountain, via ferrata
  broader: sport
  see el: ορειβατικός σύλλογος
  see fi: kiipeilyhalli
  see hr: sportsko penjalište
  see pl: ścianka, wspinaczek
  see sl: plezališče

mountaineering:
  bg: алпинизъм, алпинист
  cs: horolezectví, horolezec, alpinismus
  da: bjergbestigning
  de: Bergsteigen
  el: ορειβασία, ορειβάτης
  en: mountaineering, mountaineer
  es: montañismo, alpinismo, montañero
  et: alpinism
  fi: vuorikiipeily
  fr: alpinisme
  ga: sléibhteoireacht
  hr: alpinizam
  hu: hegymászás
  it: alpinismo
  lt: alpinizmas
  lv: alpīnisms
  mt: alpiniżmu
  nl: bergsport, alpinisme, bergbeklimmen
  pl: alpinizm
  pt: montanhismo, alpinismo
  ro: alpinism
  sk: horolezectvo, horolezec, horolezci
  sl: alpinizem, alpinist
  sv: bergsbestigning, alpinism
  see: climbing, climbing wall, via ferrata
  broader: sport

skate park:
  bg: скейт парк, скейтборд
  cs: skatepark, skateboard
  da: skatepark, skatebane, skateboard
  de: Skatepark, Skateboard, Skateanlage
  el: πάρκο σκέιτ, σκέιτμπορντ, skate park, skateboard
  en: skate park, skateboarding, skatepark
  es: skatepark, monopatín, skate
  et: rulapark, rula, rulapargi
  fi: skeittipuisto, skeittipaikka, rullalautailu
  fr: skatepark, planche à roulettes, skate, skateboard
  ga: páirc scátála, clár scátála
  hr: skate park, skejtbord
  hu: gördeszkapark, gördeszka, gördeszkák
  it: skatepark, skateboard, skate
  lt: riedlenčių parkas, riedlentė, riedlenčių
  lv: skeitparks, skrituļdēlis, skeitbords
  mt: skate park, skateboard
  nl: skatepark, skatebaan, skateboard, skateterrein
  pl: skatepark, deskorolka, deskorolek
  pt: skate parque, skate, skatepark, pista de skate
  ro: skatepark, placă cu rotile, skate, skateboard, skateparc
  sk: skatepark, skateboard
  sl: rolkarski park, rolka
  sv: skatepark, skateboard
  see: playground, sports facility, pump track, roller skating, BMX
  broader: sports facility
  see el: πατίνια
  see en: skating
  see es: pista de patinaje, patinaje, patines
  see et: tõukekas
  see it: pattini
  see lt: paspirtukai triukams
  see pt: patins, patinagem
  see sk: korčuľovanie

angling:
  bg: спортен риболов, рибар любител
  cs: sportovní rybolov, rybaření
  da: lystfiskeri, fiske fra kyst
  de: Angeln, angeln gehen, Angler
  el: ερασιτεχνική αλιεία, ψάρεμα, ψαρεύω
  en: angling, recreational fishing, angler
  es: pesca deportiva, pesca recreativa, ?pescar, sitios para pescar
  et: harrastuskalapüük, kalastamine
  fi: virkistyskalastus, onkiminen
  fr: pêche de loisir, pêche à la ligne
  ga: iascaireacht slaite, slatiascaireacht, iascaire slaite, iascaireacht
  hr: sportski ribolov, ribič
  hu: horgászat, horgászni, pecázás, horgászati
  it: pesca sportiva, pesca dilettantistica, pescare
  lt: mėgėjų žvejyba, žvejyba mėgėjams, meškeriojimas
  lv: makšķerēšana, copes, makšķernieks
  mt: sajd rikreattiv, sajd bil-qasba
  nl: sportvisserij, hengelsport, sportvissen, hengelen
  pl: wędkarstwo, ryby łowić, wędkarz, wędkowanie
  pt: pesca desportiva
  ro: pescuit sportiv, pescuiesc
  sk: rybárstvo
  sl: športni ribolov
  sv: sportfiske
  see: leisure, fishery, fishing licence, fishing spot, hunting, hunter, hunting ground, hunting licence
  see bg: въдица
  see es: caña de pescar
  see mt: nassab, insib
  see pt: cana de pesca
  see ro: undiță, baltă de pescuit

hunting:
  bg: лов, ловен
  cs: myslivost, lov
  da: jagt, jage
  de: Jagd
  el: κυνήγι
  en: hunting
  es: caza, cinegético
  et: jahipidamine, jahindus
  fi: metsästys, metsästää
  fr: chasse
  ga: ?fiach, fiaigh
  hr: lov
  hu: vadászat
  it: caccia, venatorio, faunistico venatorio
  lt: medžioklė
  lv: medības
  mt: kaċċa
  nl: ?jacht, jagen
  pl: łowiectwo, polowanie
  pt: caça
  ro: vânătoare
  sk: poľovníctvo, lov
  sl: lov
  sv: jakt, jaga
  see: leisure, hunting licence, hunting ground, hunter, angling, fishing licence
  see nl: jachtplan

world heritage:
  bg: световно наследство
  cs: světové dědictví
  da: verdensarv
  de: Welterbe, Weltkulturerbe
  el: παγκόσμια κληρονομιά
  en: world heritage, world heritage site
  es: patrimonio mundial, patrimonio de la humanidad
  et: maailmapärand, maailmapäranna
  fi: maailmanperintö, maailmanperintökohde, maailmanperinnön, maailmanperintökohteen
  fr: patrimoine mondial
  ga: oidhreacht dhomhanda
  hr: svjetska baština
  hu: világörökség
  it: patrimonio mondiale, patrimonio dell'umanità
  lt: pasaulio paveldas
  lv: pasaules mantojums
  mt: wirt dinji
  nl: werelderfgoed
  pl: światowe dziedzictwo
  pt: património mundial, património da humanidade
  ro: patrimoniu mondial
  sk: svetové dedičstvo
  sl: svetovna dediščina
  sv: världsarv
  see: cultural heritage, monument, UNESCO
  broader: cultural heritage

UNESCO:
  bg: ЮНЕСКО
  cs: UNESCO
  da: UNESCO
  de: UNESCO
  el: ΟΥΝΕΣΚΟ, UNESCO
  en: UNESCO
  es: UNESCO
  et: UNESCO
  fi: UNESCO
  fr: UNESCO
  ga: UNESCO
  hr: UNESCO
  hu: UNESCO
  it: UNESCO
  lt: UNESCO
  lv: UNESCO
  mt: UNESCO
  nl: UNESCO
  pl: UNESCO
  pt: UNESCO
  ro: UNESCO
  sk: UNESCO
  sl: UNESCO
  sv: UNESCO
  see: world heritage

tradition:
  bg: традиции, фолклор, народни обичаи, народен, обичаи
  cs: tradice, folklor, lidové zvyky, zvyky, lidový
  da: tradition, folklore, folkeminder, skik
  de: Tradition, Brauchtum, Folklore, Bräuche
  el: λαογραφία, έθιμα, παράδοση και έθιμα
  en: tradition, folklore, customs and traditions, ?folk
  es: tradición, folclore, costumbres, tradicional, folklore, fiestas tradicionales
  et: pärimus, rahvakultuur, folkloor, traditsioon
  fi: perinne, kansanperinne, perinteet, perinnetieto, kansanperinteen, perinnetiedon
  fr: tradition, folklore, arts et traditions populaires, traditionnel, coutumes
  ga: traidisiún, béaloideas, traidisiúin, nósanna
  hr: tradicija, folklor, narodni običaji, običaji, narodni
  hu: néphagyomány, népszokás, hagyomány
  it: tradizione, folclore, tradizioni popolari, tradizionale, usanze
  lt: tradicija, tautosaka, papročiai
  lv: tradīcija, folklora
  mt: tradizzjoni, folklor, drawwiet
  nl: traditie, volkscultuur, tradities, ?gebruiken, ?gewoonte
  pl: tradycja, folklor, zwyczaje ludowe, ludowy, obrzęd, zwyczaj
  pt: tradição, folclore, tradições, tradicional, costumes
  ro: tradiție, folclor, obiceiuri populare, tradițional, obiceiuri
  sk: tradícia, folklór, ľudové zvyky, zvyky, ľudový
  sl: tradicija, ljudsko izročilo, folklora, običaji, ljudski
  sv: tradition, folklore, folkminnen, sed
  see: cultural heritage, craftsman, folk costume, intangible heritage, ethnography
  see da: højtider
  see el: λαογραφικό μουσείο
  see et: rahvatants
  see ga: sean-nós, scéalaíocht
  see hu: néptánc
  see lt: liaudies dainos, tautiniai šokiai, Kūčios
  see lv: tautas dejas, tautasdziesmas
  see mt: għana, bizzilla
  see sv: högtider

intangible heritage:
  bg: нематериално наследство
  cs: nehmotné dědictví
  da: immateriel kulturarv
  de: immaterielles Kulturerbe
  el: άυλη πολιτιστική κληρονομιά
  en: intangible heritage
  es: patrimonio inmaterial
  et: vaimne kultuuripärand
  fi: elävä perintö
  fr: patrimoine immatériel
  ga: oidhreacht dholáimhsithe
  hr: nematerijalna baština
  hu: szellemi kulturális örökség
  it: patrimonio immateriale
  lt: nematerialus paveldas
  lv: nemateriālais kultūras mantojums
  mt: wirt intanġibbli
  nl: immaterieel erfgoed
  pl: dziedzictwo niematerialne
  pt: património imaterial
  ro: patrimoniu imaterial
  sk: nehmotné dedičstvo
  sl: nesnovna dediščina
  sv: immateriellt kulturarv
  see: tradition, folk costume
  broader: cultural heritage

creative industries:
  bg: творчески индустрии, културни индустрии
  cs: kreativní průmysl, kreativní odvětví
  da: kreative erhverv, kreative industrier
  de: Kreativwirtschaft, Kulturwirtschaft
  el: δημιουργικές βιομηχανίες
  en: creative industries, cultural industries, creative sector
  es: industrias creativas, industrias culturales
  et: loomemajandus, loometööstus
  fi: luovat alat
  fr: industries créatives, industries culturelles
  ga: tionscail chruthaitheacha
  hr: kreativne industrije
  hu: kreatív ipar
  it: industrie creative, industrie culturali
  lt: kūrybinės industrijos
  lv: radošās industrijas
  mt: industriji kreattivi
  nl: creatieve industrie
  pl: przemysły kreatywne
  pt: indústrias criativas, indústrias culturais
  ro: industrii creative
  sk: kreatívny priemysel
  sl: kreativne industrije
  sv: kreativa näringar
  see: culture, art, design
  see et: disainibüroo
  see fi: suunnittelija
  see fr: graphiste
  see hu: tervezőgrafikus
  see it: grafico designer

design:
  bg: дизайн
  cs: design
  da: design
  de: Design, Designer
  el: ντιζάιν, design, σχεδιαστής
  en: design, designer
  es: ?diseño
  et: disain, disainer
  fi: muotoilu, design, muotoilija
  fr: design
  ga: dearadh, dearthóir, dearthóirí, dearthóra
  hr: dizajn
  hu: design, formatervezés, formatervező, dizájn, dizájnok
  it: design, designer
  lt: dizainas
  lv: dizains
  mt: disinn, disinjatur
  nl: design, vormgeving, designer, ontwerper, vormgever
  pl: wzornictwo, design
  pt: design, designers
  ro: design, designer
  sk: dizajn
  sl: oblikovanje, dizajn
  sv: design, formgivning, formgivare
  see: creative industries

arts funding:
  bg: финансиране на културата, културна субсидия
  cs: podpora kultury, dotace na kulturu
  da: kulturstøtte, kunststøtte
  de: Kulturförderung, Künstlerförderung
  el: χρηματοδότηση πολιτισμού, επιχορήγηση πολιτισμού
  en: arts funding, cultural funding
  es: ayudas a la cultura, financiación cultural
  et: kultuuritoetus, kultuurkapital, kultuuritoetused, kultuurkapitali
  fi: kulttuuriavustus, taideapuraha, taiteen edistäminen, kulttuuriavustuksen
  fr: financement de la culture, subvention culturelle
  ga: maoiniú ealaíon
  hr: financiranje kulture, javne potrebe u kulturi
  hu: kulturális támogatás, kultúra finanszírozása
  it: finanziamento alla cultura, contributi alla cultura
  lt: kultūros finansavimas, kultūros rėmimas
  lv: kultūras finansējums, kultūrkapitāla fonds
  mt: finanzjament tal-kultura
  nl: cultuursubsidie, kunstsubsidie, cultuurfonds
  pl: finansowanie kultury, dotacje na kulturę
  pt: apoio às artes, financiamento da cultura
  ro: finanțarea culturii, finanțare culturală
  sk: podpora kultúry, fond na podporu umenia
  sl: financiranje kulture, sofinanciranje kulture
  sv: kulturstöd, kulturbidrag
  see: culture, subsidy, sponsorship
  broader: subsidy
  see en: arts council
  see fr: mécénat
  see ga: an chomhairle ealaíon
  see lt: kultūros taryba
  see mt: kunsill tal-arti
  see sv: kulturrådet

digital collection:
  bg: цифрова колекция, дигитализация на културното наследство
  cs: digitální sbírka, digitální knihovna, digitalizace kulturního dědictví, digitálních sbírek, digitálních knihoven
  da: digital samling, digitaliseret kulturarv
  de: digitale Sammlung, Digitalisate, digitale Bibliothek
  el: ψηφιακή συλλογή, ψηφιακή βιβλιοθήκη, ψηφιοποίηση πολιτιστικής κληρονομιάς
  en: digital collection, digital library, digitised heritage
  es: colección digital, biblioteca digital, digitalización del patrimonio
  et: digikogu, digiteeritud kultuuripärand, digiraamatukogu, digiteeritud kultuuripäranna
  fi: digitaalinen kokoelma, digitoitu aineisto, digitaalinen kirjasto
  fr: collection numérique, bibliothèque numérique, numérisation du patrimoine
  ga: bailiúchán digiteach, leabharlann dhigiteach
  hr: digitalna zbirka, digitalna knjižnica, digitalizirana baština
  hu: digitális gyűjtemény, digitális könyvtár, digitalizált örökség
  it: collezione digitale, biblioteca digitale, digitalizzazione del patrimonio
  lt: skaitmeninė kolekcija, skaitmeninis paveldas, e. paveldas
  lv: digitālā kolekcija, digitālā bibliotēka, digitalizētais mantojums
  mt: kollezzjoni diġitali, librerija diġitali
  nl: digitale collectie, digitale bibliotheek, gedigitaliseerd erfgoed
  pl: kolekcja cyfrowa, biblioteka cyfrowa, zdigitalizowane zbiory
  pt: coleção digital, biblioteca digital, digitalização do património
  ro: colecție digitală, bibliotecă digitală, patrimoniu digitizat
  sk: digitálna zbierka, digitálna knižnica, digitalizované dedičstvo, digitálnych zbierok
  sl: digitalna zbirka, digitalna knjižnica, digitalizirana dediščina
  sv: digital samling, digitalt bibliotek, digitaliserat kulturarv
  see: cultural heritage, museum, library, Europeana
  see bg: Европеана
  see fr: Gallica

Europeana:
  bg: Europeana
  cs: Europeana
  da: Europeana
  de: Europeana
  el: Europeana
  en: Europeana
  es: Europeana
  et: Europeana
  fi: Europeana
  fr: Europeana
  ga: Europeana
  hr: Europeana
  hu: Europeana
  it: Europeana
  lt: Europeana
  lv: Europeana
  mt: Europeana
  nl: Europeana
  pl: Europeana
  pt: Europeana
  ro: Europeana
  sk: Europeana
  sl: Europeana
  sv: Europeana
  see: digital collection
  broader: digital collection

hairdresser:
  bg: фризьор, фризьорка, фризьорски салон, бръснар
  cs: kadeřnictví, holičství, kadeřník, holič, barber
  da: frisør, barber, frisørsalon, klippe hår
  de: Friseur, Barbier, Frisör, Friseursalon, Haare schneiden
  el: κομμωτήριο, κουρείο, κομμωτής, κουρέας, κομμωτήρια
  en: hairdresser, barber, hair salon, haircut
  es: peluquería, barbería, peluquero, barbero
  et: juuksur, habemeajaja, soeng
  fi: kampaaja, parturi, parturi-kampaamo, kampaamo, hiustenleikkuu
  fr: coiffeur, salon de coiffure, coiffeuse, barbier
  ga: gruagaire, bearbóir, gruagairí, salón gruaige, bearbóirí, bearbóra
  hr: frizer, frizerski salon, frizerka, brijač
  hu: fodrász, hajvágás, borbély
  it: parrucchiere, barbiere, parrucchieri, barbieri
  lt: kirpykla, kirpėjas, barberis
  lv: frizētava, frizieris, bārddzinis
  mt: parrukkier, barbier, hairdresser, barber
  nl: kapper, barbier, kapsalon, haar knippen
  pl: fryzjer, salon fryzjerski, fryzjerzy, barber, zakłady fryzjerskie
  pt: cabeleireiro, barbearia, barbeiro
  ro: coafor, frizerie, coafeză, coafor bărbați
  sk: kaderníctvo, holičstvo, kaderník, holič, barber
  sl: frizer, frizerski salon, frizerka, brivec
  sv: frisör, barberare, frisörer, frisersalong, klippa håret
  see: shop, beauty salon, nail salon
  see bg: маникюр
  see cs: manikúra
  see da: negle
  see el: μανικιούρ
  see es: manicura
  see et: maniküür
  see fr: manucure
  see hr: manikura
  see hu: műköröm
  see it: manicure
  see lt: manikiūras
  see lv: manikīrs
  see mt: manicure
  see pl: manicure
  see pt: manicure
  see ro: manichiură
  see sk: manikúra
  see sl: manikura

beauty salon:
  bg: козметичен салон, салон за красота
  cs: kosmetický salon
  da: skønhedssalon, skønhedsklinik
  de: Kosmetiksalon, Kosmetikstudio, Schönheitssalon, Kosmetikstudios
  el: ινστιτούτο αισθητικής
  en: beauty salon, beautician
  es: salón de belleza, ?estética, centro de estética
  et: ilusalong, kosmeetik
  fi: kauneushoitola
  fr: institut de beauté, esthéticienne
  ga: salón áilleachta
  hr: kozmetički salon, kozmetičarka
  hu: kozmetika, szépségszalon, kozmetikus
  it: centro estetico, estetista, estetisti, estetiste, centri estetici
  lt: grožio salonas
  lv: skaistumkopšanas salons, skaistumkopšana
  mt: salon tas-sbuħija, beauty salon
  nl: schoonheidssalon, schoonheidsspecialist
  pl: salon kosmetyczny, kosmetyczka
  pt: salão de beleza, esteticista
  ro: salon de înfrumusețare, saloane de înfrumusețare
  sk: kozmetický salón
  sl: kozmetični salon, kozmetičarka
  sv: skönhetssalong
  see: hairdresser, nail salon

homeowners association:
  bg: етажна собственост
  cs: společenství vlastníků jednotek, SVJ
  da: ejerforening, grundejerforening
  de: Wohnungseigentümergemeinschaft, ?WEG
  el: ένωση συνιδιοκτητών
  en: homeowners association, condominium
  es: comunidad de propietarios, comunidad de vecinos
  et: korteriühistu, KÜ
  fi: taloyhtiö, asunto-osakeyhtiö
  fr: copropriété, copropriétaire
  ga: cumann úinéirí tí
  hr: suvlasnici zgrade, etažno vlasništvo, etažni vlasnici
  hu: társasház
  it: condominio, condominiale
  lt: daugiabučio bendrija, namo bendrija
  lv: dzīvokļu īpašnieku biedrība
  mt: kondominju
  nl: vereniging van eigenaren, vereniging mede-eigenaars, vve
  pl: wspólnota mieszkaniowa
  pt: condomínio, assembleia de condóminos
  ro: asociație de proprietari, asociații de proprietari
  sk: spoločenstvo vlastníkov bytov, SVB
  sl: etažni lastniki, lastniki stanovanj
  sv: bostadsrättsförening, BRF, samfällighet, samfällighetsförening
  see: real estate, building, housing cooperative, property management, apartment building
  see bg: вход на блок
  see da: boligforening
  see de: Hausgeld
  see el: κοινόχρηστα
  see en: service charge
  see es: gastos de comunidad, presidente de comunidad
  see et: ühistu esimees
  see fi: vastike
  see fr: charges de copropriété
  see hr: predstavnik stanara, pričuva
  see hu: közös költség
  see it: spese condominiali
  see pl: spółdzielnie
  see pt: quota de condomínio
  see ro: întreținere bloc, întreținere apartament, listă de întreținere

property management:
  bg: домоуправител, управа на вход
  cs: správa nemovitostí, správce domu
  da: ejendomsadministration, administrator af ejendom
  de: Hausverwaltung
  el: διαχείριση πολυκατοικίας, διαχειριστής πολυκατοικίας
  en: property management, block management
  es: administración de fincas, administrador de fincas
  et: haldusteenus, haldusteenused
  fi: isännöinti, isännöitsijä, isännöinnin
  fr: syndic de copropriété, gestion immobilière, syndic
  ga: bainistíocht maoine
  hr: upravitelj zgrade, upravitelji
  hu: társasházkezelés, ingatlankezelés, közös képviselő
  it: amministrazione condominiale, gestione immobiliare, amministratore di condominio
  lt: namų administravimas, daugiabučio administratorius
  lv: namu apsaimniekošana, namu pārvalde, apsaimniekotājs, mājas pārvaldnieks, namu pārvalžu
  mt: ġestjoni tal-proprjetà
  nl: vastgoedbeheer, syndicus, VvE-beheer
  pl: zarządzanie nieruchomościami, zarządca nieruchomości, administracja budynku
  pt: gestão de condomínios, administrador de condomínio
  ro: administrare imobile, administrator de bloc
  sk: správa bytov, správca domu
  sl: upravnik
  sv: bostadsförvaltning
  see: homeowners association, housing cooperative, apartment building

vacant property:
  bg: празни жилища, необитаеми жилища
  cs: neobydlené byty, prázdné domy
  da: tomme boliger, ubeboede boliger, tomme lokaler, tom lejlighed, ledige lokaler
  de: Leerstand, leerstehende Wohnungen, leerstehend, leere Wohnung, Wohnungsleerstand
  el: κενές κατοικίες, κενά κτίρια
  en: vacant property, empty homes, vacancy rate, empty house, empty properties
  es: vivienda vacía, viviendas desocupadas, pisos vacíos, casas vacías
  et: tühjad eluruumid, asustamata eluruumid
  fi: tyhjät asunnot, tyhjillään olevat asunnot, tyhjä asunto, tyhjät toimitilat
  fr: logement vacant, logements vacants, vacance des locaux, maisons vides, local commercial vacant, bâtiment vide
  ga: tithe folmha, maoin fholamh
  hr: prazni stanovi, nenastanjeni stanovi
  hu: üres lakások, lakatlan ingatlan, lakatlan házak, üres ingatlan
  it: abitazioni non occupate, case sfitte, immobili vuoti, casa vuota
  lt: tušti būstai, negyvenami būstai
  lv: neapdzīvoti mājokļi, tukšie dzīvokļi
  mt: djar vojta, proprjetajiet battala
  nl: leegstand, leegstaande woningen, leegstaand, leegstaand pand, leegstandsregister
  pl: pustostany, niezamieszkane mieszkania
  pt: fogos vagos, alojamentos vagos, casas devolutas, casas vazias, prédio devoluto
  ro: locuințe neocupate, locuințe goale
  sk: neobývané byty, prázdne domy
  sl: prazna stanovanja, nezasedena stanovanja
  sv: tomma bostäder, outhyrda lägenheter, tomma lokaler, tomma lägenheter, ödehus
  see: housing, real estate, derelict building, vacant shops, brownfield
  broader: real estate

discount card:
  bg: карта за отстъпки, градска карта
  cs: slevová karta, rodinný pas
  da: rabatkort, fritidspas
  de: Familienpass, Sozialpass, Gästekarte, Rabattkarte, Seniorenpass
  el: κάρτα πολιτισμού, εκπτωτική κάρτα
  en: discount card, city card, family pass, youth card
  es: carné joven, tarjeta ciudadana, carnet joven, tarjetas de descuento
  et: sooduskaart, linnakaart, perekaart, sooduskaardi, linnakaardi, perekaardi
  fi: alennuskortti, etukortti, kulttuuripassi, kaikukortti
  fr: carte de réduction, Pass Culture, carte jeune, carte famille
  ga: cárta lascaine, cárta cathrach
  hr: kartica za popuste, gradska kartica
  hu: kedvezménykártya, városkártya
  it: carta giovani, carta della cultura, carta sconto, tessera sconto
  lt: nuolaidų kortelė, miestiečio kortelė, šeimos kortelė
  lv: atlaižu karte, iedzīvotāja karte, goda ģimenes karte, atlaižu karšu
  mt: karta tal-iskont, karta anzjan
  nl: kortingskaart, stadspas, cultuurkaart, stadspassen, UiTPAS, jongerenkaart
  pl: karta mieszkańca, karta dużej rodziny, karta zniżkowa, karta zniżek, KDR, zniżki dla rodzin
  pt: cartão jovem, cartão municipal, cartão de desconto, cartões de desconto, cartão sénior
  ro: card de reduceri, card cultural, carduri de reduceri
  sk: zľavová karta, mestská karta, kultúrny poukaz
  sl: kartica ugodnosti, mestna kartica
  sv: rabattkort, fritidskort, kulturpass
  see: ticket sales, social benefits, loyalty card, student card
  see cs: slevy pro seniory
  see de: Ermäßigung, ermäßigt
  see en: concession, student discount
  see es: bono cultural, bono cultural joven
  see hu: kedvezmény, diákkedvezmény
  see ro: bilete reduse

tutoring:
  bg: частни уроци, занимания за ученици, частен учител, частни учители
  cs: doučování, soukromé hodiny, učitel doučování, lekce
  da: lektiehjælp, privatundervisning, lektiecafé, privatlærer
  de: Nachhilfe, Hausaufgabenbetreuung, Privatunterricht, Nachhilfelehrer, Nachhilfeunterricht
  el: ιδιαίτερα μαθήματα, φροντιστήριο, φροντιστήρια
  en: tutoring, private lessons, homework help, private tutor
  es: clases particulares, refuerzo escolar, apoyo escolar, profesor particular, clases de repaso, clases de apoyo, repaso escolar
  et: eratunnid, järeleaitamistunnid, koduõpetaja, eraõpetaja, järeleaitamine, eraõpe, järeleaitamise
  fi: tukiopetus, yksityisopetus, läksyapu, yksityisopettaja, kotiopettaja, tukiopetuksen
  fr: soutien scolaire, aide aux devoirs, cours particuliers, professeur particulier, aide scolaire, tutorat
  ga: ranganna príobháideacha, cabhair le hobair bhaile, grindeanna, teagascóir príobháideach
  hr: instrukcije, privatni sati, pomoć u učenju, instruktor
  hu: korrepetálás, magánóra, magántanár, korrepetálni, magánórák
  it: ripetizioni, lezioni private, aiuto compiti, doposcuola compiti
  lt: korepetitorius, privačios pamokos
  lv: privātstundas, privātskolotājs, repetitors
  mt: lezzjonijiet privati, privat tal-iskola, private lessons, tutor
  nl: bijles, huiswerkbegeleiding, bijlessen, huiswerkhulp
  pl: korepetycje, pomoc w nauce, korepetytor, lekcje prywatne
  pt: explicações, apoio ao estudo, explicador, explicadora, aulas particulares, centro de explicações, reforço escolar
  ro: meditații, lecții particulare, meditator, profesor particular, ore particulare
  sk: doučovanie, súkromné hodiny, doučovateľ, lekcie
  sl: inštrukcije, učna pomoč, inštruktor, pomoč pri učenju
  sv: läxhjälp, privatlektioner, privatlärare
  see: school, pupil, homework, homework help
  see bg: уроци по математика
  see fr: cours de maths
  see hr: instrukcije iz matematike

filming location:
  bg: място за снимки
  cs: filmová lokace
  da: filmlocation, filmoptagelser
  de: Drehort
  el: τοποθεσία γυρισμάτων
  en: filming location, film shooting, film set, filming
  es: lugar de rodaje, rodajes, localizaciones de cine, lugares de rodaje
  et: võttepaik, filmivõtted
  fi: kuvauspaikka
  fr: lieu de tournage, tournage de films, tournage, lieux de tournage
  ga: suíomh scannánaíochta, scannánaíocht, scannánaíochta
  hr: lokacija snimanja
  hu: forgatási helyszín, filmforgatás
  it: location cinematografica, riprese cinematografiche, set cinematografico, location per film, riprese film
  lt: filmavimo vieta
  lv: filmēšanas vieta
  mt: post tal-iffilmjar
  nl: filmlocatie, filmopnames
  pl: plan filmowy, miejsce kręcenia filmu
  pt: local de filmagem, filmagens, locais de filmagem, rodagem de filmes, filmar
  ro: locație de filmare, filmări film, platou de filmare
  sk: filmová lokalita
  sl: filmska lokacija
  sv: inspelningsplats, filminspelning
  see: cinema, filming permit, film commission
  see fi: elokuvakomissio

filming permit:
  bg: разрешение за снимане
  cs: povolení k natáčení
  da: optagetilladelse
  de: Drehgenehmigung
  el: άδεια κινηματογράφησης
  en: filming permit
  es: permiso de rodaje
  et: filmimisluba
  fi: kuvauslupa, kuvausluvan
  fr: autorisation de tournage
  ga: cead scannánaíochta
  hr: dozvola za snimanje
  hu: forgatási engedély
  it: autorizzazione alle riprese
  lt: filmavimo leidimas
  lv: filmēšanas atļauja
  mt: permess għall-iffilmjar
  nl: filmvergunning
  pl: pozwolenie na filmowanie
  pt: autorização de filmagem
  ro: permis de filmare
  sk: povolenie na nakrúcanie
  sl: dovoljenje za snemanje
  sv: filmtillstånd
  see: filming location
  broader: permit

pilgrimage:
  bg: поклонничество, поклоннически маршрут
  cs: pouť, poutní cesta, poutní místo
  da: pilgrimsrute, pilgrimsfærd
  de: Pilgerweg, Wallfahrt
  el: προσκύνημα, προσκυνηματική διαδρομή, προσκυνητής
  en: pilgrimage, pilgrim route, pilgrim
  es: peregrinación, peregrino, romerías
  et: palverännak, palveränd, palverännutee
  fi: pyhiinvaellus, pyhiinvaellusreitti, pyhiinvaelluksen
  fr: pèlerinage, chemin de pèlerinage, pèlerin
  ga: oilithreacht, bealach oilithreachta
  hr: hodočašće, hodočasnički put
  hu: zarándoklat, zarándokút, zarándoklatok, zarándokutak
  it: pellegrinaggio, cammino di pellegrinaggio, pellegrini
  lt: piligrimystė, piligrimų kelias
  lv: svētceļojums, svētceļnieku ceļš
  mt: pellegrinaġġ
  nl: bedevaart, pelgrimsroute, pelgrimspad
  pl: pielgrzymka, szlak pielgrzymkowy, pielgrzymek
  pt: peregrinação, peregrino, peregrinações
  ro: pelerinaj, traseu de pelerinaj, pelerini
  sk: púť, pútnická cesta, pútnické miesto, pútnických ciest
  sl: romanje, romarska pot
  sv: pilgrimsvandring, pilgrimsled, pilgrimsväg
  see: hiking, religion, Way of St James, cultural route, tourism
  see es: albergue de peregrinos
  see it: via Francigena
  see pt: Fátima a pé

Way of St James:
  bg: Камино де Сантяго
  cs: Svatojakubská cesta
  da: Jakobsvejen
  de: Jakobsweg
  el: Camino de Santiago
  en: Camino de Santiago, Way of St James
  es: camino de Santiago
  et: Camino de Santiago
  fi: Pyhän Jaakobin tie
  fr: Compostelle, chemin de Saint-Jacques
  ga: Camino de Santiago
  hr: Put svetog Jakova
  hu: Szent Jakab-út
  it: cammino di Santiago
  lt: Šv. Jokūbo kelias
  lv: Svētā Jēkaba ceļš
  mt: Camino de Santiago
  nl: Jacobsweg
  pl: Droga św. Jakuba
  pt: caminho de Santiago
  ro: Camino de Santiago
  sk: Svätojakubská cesta
  sl: Jakobova pot
  sv: Jakobsleden
  see: pilgrimage, cultural route
  broader: cultural route

cultural route:
  bg: културен маршрут
  cs: kulturní stezka
  da: kulturrute
  de: Kulturroute
  el: πολιτιστική διαδρομή
  en: cultural route
  es: ruta cultural
  et: kultuuritee
  fi: kulttuurireitti
  fr: itinéraire culturel
  ga: bealach cultúrtha
  hr: kulturna ruta
  hu: kulturális útvonal
  it: itinerario culturale
  lt: kultūros kelias
  lv: kultūras ceļš
  mt: rotta kulturali
  nl: culturele route
  pl: szlak kulturowy
  pt: rota cultural
  ro: rută culturală
  sk: kultúrna cesta
  sl: kulturna pot
  sv: kulturrutt
  see: pilgrimage, tourist route, Way of St James
  broader: tourist route

streaming service:
  bg: стрийминг услуга, видео по заявка, филми онлайн
  cs: streamovací služba, video na vyžádání, filmy online, streamovacích služeb
  da: streamingtjeneste, video on demand, streame
  de: Streamingdienst, Mediathek, Video-on-Demand, streamen
  el: υπηρεσία ροής, βίντεο κατά παραγγελία, streaming
  en: streaming service, video on demand, watch films online, VOD, streaming
  es: servicio de streaming, vídeo bajo demanda, streaming, ver películas, series online, VOD
  et: voogedastusteenus, tellitav video, voogedastus, voogedastusteenused
  fi: suoratoistopalvelu, tilausvideo, striimipalvelu
  fr: service de streaming, vidéo à la demande, streaming, VOD, replay, films en streaming
  ga: seirbhís sruthaithe, físeán ar éileamh, sruthú, sruthaithe
  hr: usluga strujanja, video na zahtjev, filmovi online
  hu: streaming szolgáltatás, lekérhető videó, streamelés, streaming
  it: servizio di streaming, video on demand, streaming, film in streaming
  lt: srautinio siuntimo paslauga, užsakomieji vaizdo įrašai, srautinis transliavimas
  lv: straumēšanas pakalpojums, video pēc pieprasījuma, straumēšana
  mt: servizz tal-istreaming, vidjo fuq talba, streaming
  nl: streamingdienst, video on demand, streamen
  pl: serwis streamingowy, wideo na żądanie, filmy online, VOD
  pt: serviço de streaming, vídeo a pedido, streaming, ver filmes, séries online, VOD
  ro: serviciu de streaming, video la cerere, streaming, filme online, seriale online
  sk: streamovacia služba, video na požiadanie, filmy online
  sl: storitev pretakanja, video na zahtevo, filmi na spletu
  sv: strömningstjänst, playtjänst, streama, streamingtjänst
  see: television, cinema, Netflix, Spotify, radio and television, video, TV series
  see ro: HBO Max

Netflix:
  bg: Netflix
  cs: Netflix
  da: Netflix
  de: Netflix
  el: Netflix
  en: Netflix
  es: Netflix
  et: Netflix
  fi: Netflix
  fr: Netflix
  ga: Netflix
  hr: Netflix
  hu: Netflix
  it: Netflix
  lt: Netflix
  lv: Netflix
  mt: Netflix
  nl: Netflix
  pl: Netflix
  pt: Netflix
  ro: Netflix
  sk: Netflix
  sl: Netflix
  sv: Netflix
  see: streaming service, TV series, Spotify
  broader: streaming service

Spotify:
  bg: Spotify
  cs: Spotify
  da: Spotify
  de: Spotify
  el: Spotify
  en: Spotify
  es: Spotify
  et: Spotify
  fi: Spotify
  fr: Spotify
  ga: Spotify
  hr: Spotify
  hu: Spotify
  it: Spotify
  lt: Spotify
  lv: Spotify
  mt: Spotify
  nl: Spotify
  pl: Spotify
  pt: Spotify
  ro: Spotify
  sk: Spotify
  sl: Spotify
  sv: Spotify
  see: streaming service, music, Netflix, TV series
  broader: streaming service

women:
  bg: жени, жена, женски
  cs: ženy, žena, ženský
  da: kvinder, kvinde, damer
  de: Frauen, Frau, weiblich, Damen
  el: γυναίκες, γυναίκα
  en: women, woman, female
  es: mujeres, mujer, femenino
  et: naised, naine
  fi: naiset, nainen, naisten, rouva
  fr: femmes, femme
  ga: mná, bean, ban
  hr: žene, žena, ženski
  hu: nők, nő, asszony, hölgyek
  it: donne, donna, femminile
  lt: moterys, moteris
  lv: sievietes, sieviete, sieviešu
  mt: nisa, mara
  nl: vrouwen, vrouw, vrouwelijk, ?dames
  pl: kobiety, kobieta
  pt: mulheres, mulher, feminino
  ro: femei, femeie, feminin
  sk: ženy, žena, ženský, žien
  sl: ženske, ženska
  sv: kvinnor, kvinna
  see: gender equality, population, girls, sex

men:
  bg: мъже, мъж, мъжки
  cs: muži, muž
  da: mænd, mand, herrer
  de: Männer, Mann, männlich, Herren
  el: άνδρες, άνδρας
  en: men, ?man, male
  es: hombres, hombre, varones, masculino
  et: mehed, mees, meeste
  fi: miehet, mies, miesten, herra
  fr: hommes, homme
  ga: fir, ?fear
  hr: muškarci, muškarac, muški
  hu: férfiak, férfi
  it: uomini, uomo, maschi
  lt: vyrai, vyras
  lv: vīrieši, vīrietis
  mt: irġiel, raġel, subien
  nl: mannen, ?man, mannelijk, heren
  pl: mężczyźni, mężczyzna
  pt: homens, homem, masculino
  ro: bărbați, bărbat, masculin
  sk: muži, muž
  sl: moški
  sv: män, ?man, herrar
  see: gender equality, population, boys, sex
  see pl: ojca

housing benefit:
  bg: помощ за наем, помощ за жилище
  cs: příspěvek na nájem, doplatek na bydlení, příspěvek na bydlení
  da: boligstøtte, boligsikring
  de: Wohngeld, Mietzuschuss, Wohnbeihilfe, Mietbeihilfe
  el: επίδομα στέγασης, επίδομα ενοικίου, επιδότηση ενοικίου
  en: housing benefit, rent subsidy, housing allowance, rent allowance, help with rent, housing support
  es: ayuda al alquiler, bono alquiler, ayuda de vivienda
  et: eluasemetoetus, üüritoetus, eluasemetoetused, üüritoetused
  fi: asumistuki, asumistuen
  fr: aide au logement, APL, allocation logement, aide au loyer
  ga: sochar tithíochta, íocaíocht cúnaimh tithíochta
  hr: naknada za stanovanje, subvencija najma
  hu: lakhatási támogatás, lakásfenntartási támogatás
  it: contributo affitto, bonus affitto, aiuto affitto, sostegno affitto, sostegno alla locazione, fondo affitto, contributo locazione
  lt: būsto nuomos kompensacija, būsto kompensacija
  lv: dzīvokļa pabalsts, mājokļa pabalsts
  mt: sussidju tal-kera, benefiċċju tal-kera
  nl: huurtoeslag, huursubsidie, huurpremie
  pl: dodatek mieszkaniowy, dopłata do czynszu, dodatki mieszkaniowe, dodatków mieszkaniowych
  pt: apoio à renda, subsídio de renda, apoio ao arrendamento, Porta 65, auxílio moradia
  ro: ajutor pentru chirie, subvenție chirie
  sk: dávka na bývanie
  sl: subvencija najemnine
  sv: bostadsbidrag, bostadstillägg
  see: housing, social benefits, rent
  see sk: podpora nájomného bývania
  broader: social benefits

LGBTI people:
  bg: ЛГБТИ, ЛГБТ
  cs: LGBT, LGBTI
  da: LGBT, LGBTI, queer
  de: LGBTI, LSBTI, queer, LGBT
  el: ΛΟΑΤΚΙ, ΛΟΑΤ
  en: LGBTI, LGBT, LGBTQ
  es: LGTBI, LGBTI
  et: LGBT, LGBTI
  fi: LGBT, seksuaalivähemmistöt, queer
  fr: LGBT, LGBTI, LGBTQ
  ga: LADT, LADTI
  hr: LGBT, LGBTI
  hu: LMBT, LMBTQI, queer, LMBTQ
  it: LGBT, LGBTI, LGBTQ
  lt: LGBT, LGBTI
  lv: LGBT, LGBTI
  mt: LGBT, LGBTIQ, LGBTI
  nl: lhbti, lhbt, LGBT, queer
  pl: LGBT, LGBTI
  pt: LGBTI, LGBT, LGBTQ
  ro: LGBT, LGBTI, LGBTQ
  sk: LGBT, LGBTI
  sl: LGBT, LGBTI
  sv: hbtq, hbtqi, LGBT, queer
  see: gender equality, discrimination, homosexuality, transgender, civil partnership, sexual orientation
  see bg: прайд, транс
  see cs: duhový
  see et: samasooline, samasoolise
  see fi: sateenkaariperhe
  see hr: istospolni
  see lt: tos pačios lyties
  see lv: viendzimuma, lesbiešu
  see pl: tęczowy, lesbijek
  see pt: orientação sexual
  see sk: dúhový
  see sl: mavrica, istospolni

homosexuality:
  bg: хомосексуалност, гей, лесбийка
  cs: homosexualita, gay, lesba
  da: homoseksuel, lesbisk, bøsse
  de: Homosexualität, schwul, lesbisch
  el: ομοφυλοφιλία, ομοφυλόφιλος, γκέι
  en: homosexuality, gay, lesbian
  es: homosexual, gay
  et: homoseksuaalsus, homo, lesbi
  fi: homoseksuaalisuus, homo, lesbo
  fr: homosexuel, gay
  ga: homaighnéasacht, aerach, leispiach
  hr: homoseksualnost, gej, lezbijka
  hu: homoszexualitás, ?meleg, leszbikus
  it: omosessuale, gay
  lt: homoseksualus, gėjus
  lv: homoseksualitāte, gejs, lesbiete
  mt: omosesswali, gay
  nl: homoseksualiteit, homo, lesbisch
  pl: homoseksualność, gej, lesbijka
  pt: homossexual, gay
  ro: homosexual, gay
  sk: homosexualita, gay, lesba
  sl: homoseksualnost, gej, lezbijka
  sv: homosexuell, gay, lesbisk
  see: LGBTI people, transgender
  broader: LGBTI people

transgender:
  bg: трансджендър
  cs: transgender
  da: transkønnet
  de: transgender, trans
  el: διεμφυλικός
  en: transgender
  es: transgénero, transexual, trans
  et: transsooline
  fi: transsukupuolinen, trans
  fr: transgenre
  ga: trasinscneach
  hr: transrodnost
  hu: transznemű
  it: transgender
  lt: translytis
  lv: transpersona
  mt: transġeneru
  nl: transgender
  pl: transpłciowy
  pt: transgénero, transexual
  ro: transgender
  sk: transrodový
  sl: transspolnost
  sv: transperson
  see: LGBTI people, homosexuality
  broader: LGBTI people

seniors' centre:
  bg: клуб на пенсионера
  cs: klub seniorů, klub důchodců
  da: seniorcenter, aktivitetscenter, seniorcentre, aktivitetscentre
  de: Seniorenzentrum, Seniorentreff, Begegnungsstätte
  el: ΚΑΠΗ, λέσχη φιλίας
  en: seniors' centre, senior club
  es: centro de mayores, hogar del jubilado, hogares del jubilado
  et: päevakeskus, eakate päevakeskus
  fi: seniorikeskus, eläkeläiskerho, seniorikeskuksen
  fr: club seniors, club du troisième âge
  ga: ionad do sheanóirí
  hr: klub umirovljenika
  hu: nyugdíjasklub, idősek klubja
  it: centro anziani
  lt: senjorų klubas
  lv: senioru klubs
  mt: ċentru tal-anzjani
  nl: ouderensoos, seniorencentrum, seniorencentra, dienstencentrum, dienstencentra
  pl: klub seniora
  pt: centro de convívio
  ro: clubul pensionarilor
  sk: denné centrum, klub dôchodcov
  sl: dnevni center aktivnosti, društvo upokojencev
  sv: träffpunkt för äldre, seniorträff
  see: older people, community centre, adult day care
  see fi: päiväkeskus, päiväkeskuksen
  see fr: foyer restaurant
  see hr: dnevni centar
  see lt: dienos centras
  see lv: dienas centrs
  see mt: ċentru ta' matul il-jum
  see ro: centru de zi

photography:
  bg: фотограф, фотографско студио
  cs: fotografování, fotograf, focení
  da: fotograf, fotografering, fotostudie
  de: Fotograf, Fotokunst, Fotografin, Fotostudio
  el: φωτογράφιση, φωτογράφος
  en: photography, photographer, photographers
  es: fotógrafo, arte fotográfico
  et: fotograafia, fotograaf, fotosessioon
  fi: valokuvaus, valokuvaaja, valokuvata, valokuvauksen
  fr: photographe, art photographique, photographes
  ga: grianghrafadóireacht, grianghrafadóir, grianghrafadóirí, grianghrafadóra
  hr: fotografiranje, fotograf
  hu: fotózás, fényképész, fotográfus, fényképezés, fotós
  it: fotografo, arte fotografica, fotografi
  lt: fotografavimas, fotografas, fotosesija
  lv: fotografēšana, fotogrāfs, fotosesija
  mt: fotografija, fotografu, photographer
  nl: fotografie, fotograaf, fotograferen, fotostudio
  pl: fotografowanie, fotograf, fotografowie, sesja zdjęciowa
  pt: fotógrafo, arte fotográfica, fotógrafos
  ro: fotograf, artă fotografică, fotografi
  sk: fotografovanie, fotograf, fotenie
  sl: fotografiranje, fotograf
  sv: fotografering, fotograf, fotostudio
  see: photo, art, photo camera
  see da: bryllupsfotograf
  see el: φωτογράφος γάμου
  see et: pulmafotograaf
  see fi: hääkuvaaja
  see hu: esküvői fotós
  see sv: bröllopsfotograf

photo camera:
  bg: фотоапарат
  cs: fotoaparát, fotoaparátu
  da: kamera
  de: ?Kamera
  el: φωτογραφική μηχανή
  en: ?camera
  es: cámara de fotos, cámara fotográfica
  et: fotoaparaat
  fi: kamera
  fr: appareil photo
  ga: ceamara grianghraf, ceamara
  hr: fotoaparat
  hu: fényképezőgép
  it: macchina fotografica
  lt: fotoaparatas
  lv: fotoaparāts
  mt: kamera tar-ritratti
  nl: camera
  pl: aparat fotograficzny
  pt: câmara fotográfica, máquina fotográfica
  ro: aparat foto
  sk: fotoaparát
  sl: fotoaparat
  sv: kamera
  see: photography

gift:
  bg: подарък, подаръци
  cs: dárek, dárky
  da: gaver
  de: Geschenk, Geschenke
  el: δώρο, δώρα
  en: gift, gifts
  es: regalo, regalos
  et: kingitus, kingitused
  fi: lahja, lahjat
  fr: cadeau, cadeaux
  ga: bronntanas, bronntanais
  hr: poklon, pokloni
  hu: ajándék, ajándékok
  it: regalo, regali
  lt: dovana, dovanos
  lv: dāvana, dāvanas
  mt: rigal, rigali
  nl: cadeau, cadeaus, geschenk
  pl: prezent, prezenty, upominek
  pt: prenda, prendas, ?presente
  ro: cadou, cadouri
  sk: darček, darčeky
  sl: darilo, darila
  sv: present, presenter
  see: retail, online shop, gift card

gift card:
  bg: ваучер за подарък
  cs: dárkový poukaz
  da: gavekort
  de: Geschenkgutschein, Geschenkkarte
  el: δωροκάρτα
  en: gift card, gift voucher
  es: tarjeta regalo
  et: kinkekaart
  fi: lahjakortti
  fr: carte cadeau, chèque-cadeau
  ga: cárta bronntanais
  hr: poklon bon
  hu: ajándékutalvány
  it: buono regalo
  lt: dovanų kuponas
  lv: dāvanu karte
  mt: vawċer tar-rigal
  nl: cadeaubon
  pl: karta podarunkowa
  pt: cartão-presente
  ro: card cadou
  sk: darčeková poukážka
  sl: darilni bon
  sv: presentkort
  see: gift
  broader: coupon
