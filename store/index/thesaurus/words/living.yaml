# Living: housing, culture, tourism, sport, leisure, events, jobs, families.

housing:
  bg: жилище, жилищна политика, жилищен фонд, жилища, жилищен, живеене, жилищни
  cs: bydlení, bytová politika, bytový fond, bytový, bydlet
  da: bolig, boligpolitik, boligmarked, boligmangel, bo, boligbyggeri
  de: Wohnen, Wohnungswesen, Wohnraum, Wohnungsbau, Wohnungsnot
  el: στέγαση, κατοικία, κατοικίες, στεγαστικός
  en: housing, dwelling, housing stock, ?home, ?homes, housing market
  es: vivienda, viviendas, acceso a la vivienda, habitacional, política de vivienda
  et: eluase, elamumajandus, eluruum, elukoht, eluasemed, elamispind, elamine
  fi: asuminen, asuntokanta, asunnot, asuntopula, asuntorakentaminen, asua, asumisen
  fr: logement, habitat, logements, se loger, habitation, habitations
  ga: tithíocht, teaghais, tithe, teaghaise, áit chónaithe, tithíochta
  hr: stanovanje, stambeni fond, stambeni, stanovati
  hu: lakhatás, lakásállomány, lakásügy, lakáshiány, lakáspiac, lakásépítés, lakni
  it: alloggio, abitazione, patrimonio abitativo, abitazioni, abitare, emergenza abitativa, alloggi, abitativo
  lt: būstas, būsto fondas, gyvenamoji vieta, gyvenamasis plotas
  lv: mājoklis, dzīvojamais fonds, dzīvesvieta, dzīvošana
  mt: akkomodazzjoni residenzjali, djar, akkomodazzjoni, housing
  nl: huisvesting, wonen, woning, woningvoorraad, woningnood, woningbouw, woningmarkt, woningen, woongelegenheid
  pl: mieszkalnictwo, zasób mieszkaniowy, mieszkaniowy, mieszkać, lokale mieszkalne
  pt: habitação, alojamento familiar, habitações, habitacional, crise da habitação, acesso à habitação
  ro: locuință, locuire, fond locativ, case și apartamente, domiciliu
  sk: bývanie, bytový fond, bytová politika, bytový, bývať
  sl: bivanje, stanovanjska politika, stanovanjski sklad, stanovanjski, bivalni, stanovati
  sv: boende, bostad, bostadsbestånd, bostäder, bostadsbrist, bostadsmarknad, bostadsbyggande
  see: apartment, rent, social housing

apartment:
  bg: апартамент, квартира, гарсониера, двустаен, блок, двустайни
  cs: byt, byty, garsonka, panelák, garsonek
  da: lejlighed, etagebolig, ?værelse, ejerlejlighed, andelsbolig
  de: Wohnung, Wohnungssuche, Eigentumswohnung, WG-Zimmer, ?Zimmer, Apartment
  el: διαμέρισμα, γκαρσονιέρα
  en: apartment, ?flat, studio flat
  es: piso, apartamento, pisos, ?estudio apartamento, ?ático
  et: korter, korterid, toakorter
  fi: asunto, huoneisto, kerrostaloasunto, asunnon etsintä, kämppä, yksiö, kaksio
  fr: appartement, ?studio, studios, ?T2
  ga: árasán, árasáin
  hr: ?stan, ?stanovi, garsonijera, stan za život
  hu: lakás, társasházi lakás, apartman, garzon, eladó lakás, panellakás, szoba
  it: appartamento, monolocale, bilocale, trilocale, attico
  lt: butas, butai, kambarys
  lv: dzīvoklis, dzīvokļi, istaba
  mt: appartament, flat, flats, penthouse
  nl: appartement, ?flat, ?studio, ?kamer, woning zoeken
  pl: mieszkanie, mieszkania, ?lokal, kawalerka, apartament, kawalerek, mieszkań
  pt: apartamento, ?andar, T2, T1, ?estúdio, kitchenette
  ro: apartament, garsonieră, ?studio, bloc de apartamente, apartament două camere
  sk: byt, byty, garsónka, panelák, garsónok
  sl: stanovanje, stanovanja, garsonjera, blok
  sv: lägenhet, bostadsrätt, ?rum, ?etta, söka lägenhet
  see: housing, rent, house

house:
  bg: къща, еднофамилна къща, вила
  cs: dům, rodinný dům, domy, domek, vila, domku
  da: hus, enfamiliehus, villa, parcelhus, rækkehus
  de: Haus, Einfamilienhaus, Wohnhaus, Eigenheim, Reihenhaus, Häuser, Wohnhäuser
  el: σπίτι, μονοκατοικία, μονοκατοικίες, μεζονέτα
  en: house, single-family house, ?home, houses, villa, detached house, bungalow
  es: casa, vivienda unifamiliar, chalet, chalés, chalet adosado, adosado
  et: maja, eramu, elamu, eramaja, ridaelamu
  fi: talo, omakotitalo, pientalo, asuinrakennus, rivitalo, koti, paritalo
  fr: maison, maison individuelle, pavillon, villa, villas
  ga: teach, teach aonteaghlaigh, tithe ar díol, tí, bungaló
  hr: kuća, obiteljska kuća, kućica, vila
  hu: ház, családi ház, ikerház, sorház, eladó ház, otthon
  it: casa, casa unifamiliare, villetta, villa, villetta a schiera
  lt: namas, gyvenamasis namas, kotedžas
  lv: māja, dzīvojamā māja, privātmāja, privātmājas
  mt: dar, dar residenzjali, djar għall-bejgħ, maisonette, terraced house
  nl: huis, eengezinswoning, woonhuis, huizen, rijtjeshuis, villa, eigen woning
  pl: dom, dom jednorodzinny
  pt: casa, moradia, vivenda, sobrado
  ro: casă, casă unifamilială, vilă, duplex
  sk: dom, rodinný dom, domček, domov na bývanie, vila
  sl: hiša, enodružinska hiša, hišica, vila
  sv: hus, småhus, villa, husköp
  see: housing, building, apartment

rent:
  bg: наем, наеми, наемател, под наем апартамент, квартира под наем, наемодател, свободни квартири
  cs: nájem, nájemné, pronájem bytu, nájemník, nájemce, byt k pronájmu, pronájem domu
  da: husleje, leje, lejebolig, lejer, lejebolig søges, udlejer
  de: Miete, Mietspiegel, Mietwohnung, Mieter, Mietpreis, Vermieter, Mieten
  el: ενοίκιο, ενοικίαση κατοικίας, ενοικιαστής, ενοίκια, νοίκι, ενοικιαζόμενα, ενοικιαζόμενο διαμέρισμα
  en: rent, rental housing, tenant, rent index, rents, flat to rent, ?landlord
  es: alquiler, alquiler de vivienda, inquilino, alquileres, alquiler de pisos, piso en alquiler, arrendatario, precio del alquiler
  et: üür, üürikorter, üürnik, üürima, üürileandja, üüri, üürihind, üürihinnad
  fi: vuokra, vuokra-asunto, vuokralainen, vuokra-asunnot, vuokrakämppä, vuokranantaja, vuokralaisen
  fr: loyer, location de logement, locataire, prix de location, encadrement des loyers, louer un appartement, loyers
  ga: cíos, tionónta, tithíocht ar cíos, tionóntaí, tiarna talún, cíosa
  hr: najam, najamnina, stanarina, podstanar, najam stana, stan za najam, iznajmljivanje stana
  hu: bérleti díj, albérlet, lakbér, bérlő, albérletek, bérlakás, főbérlő
  it: affitto, canone di locazione, locazione, inquilino, affitti, affitto casa, case in affitto
  lt: nuoma, būsto nuoma, nuomininkas, išnuomojamas butas
  lv: īre, īres maksa, īrnieks, īrēt dzīvokli, izīrē dzīvokli, izīrēt
  mt: kera, kiri ta' dar, kerrej, kiri ta' appartament, inkwilin
  nl: huur, huurprijs, huurwoning, huurder, huurprijzen, verhuurder, huurhuis
  pl: czynsz, najem, wynajem mieszkania, najemca, wynajmować mieszkanie, mieszkanie do wynajęcia, najmu, stawki czynszu, czynsze najmu, ceny najmu
  pt: ?renda, arrendamento, inquilino, arrendar casa, aluguel, casas para arrendar, alugar casa
  ro: chirie, închiriere locuință, chiriaș, apartamente de închiriat, chirie apartament, garsonieră de închiriat
  sk: nájom, nájomné, prenájom bytu, nájomník, nájomca, byt na prenájom, prenájom domu
  sl: najemnina, najem stanovanja, najemnik, oddaja stanovanja, stanovanje za najem, podnajemnik
  sv: hyra, hyresrätt, hyreslägenhet, hyresgäst, hyran, hyresvärd, hyresnivå
  see: housing, property price

social housing:
  bg: социални жилища, общински жилища, общинско жилище, общинска квартира
  cs: sociální bydlení, městský byt, obecní byt, sociální byty, startovací byt
  da: almen bolig, almene boliger, boligselskab, almennyttig bolig, venteliste til bolig
  de: Sozialwohnung, sozialer Wohnungsbau, geförderter Wohnraum, Gemeindebau, Gemeindewohnung, WBS, Wohnberechtigungsschein
  el: κοινωνική κατοικία, κοινωνική στέγαση, κοινωνική κατοικία ενοίκιο, προσιτή στέγη
  en: social housing, affordable housing, council housing, council flat, public housing, housing association
  es: vivienda social, vivienda protegida, VPO, pisos sociales, vivienda de protección oficial, VPP, vivienda pública, alquiler social, pisos protegidos
  et: sotsiaaleluruum, munitsipaaleluruum, sotsiaalkorter
  fi: kohtuuhintainen asuminen, ARA-asunto, kaupungin vuokra-asunnot, ARA-asunnot, kaupungin asunto, sosiaalinen asuntotuotanto
  fr: logement social, HLM, bailleur social, demande de HLM, logements sociaux, RPLS
  ga: tithíocht shóisialta, tithíocht inacmhainne
  hr: socijalno stanovanje, priuštivo stanovanje, gradski stanovi, POS stanovi, socijalni stan
  hu: szociális bérlakás, önkormányzati lakás, megfizethető lakhatás, bérlakásprogram, bérlakásprogramok
  it: edilizia residenziale pubblica, casa popolare, alloggi popolari, case popolari, alloggio popolare, ERP alloggi, ALER, alloggi ERP
  lt: socialinis būstas, savivaldybės būstas
  lv: sociālais dzīvoklis, pašvaldības dzīvoklis
  mt: akkomodazzjoni soċjali, housing soċjali
  nl: sociale huurwoning, sociale huur, woningcorporatie, sociale woning, woningcorporaties, sociale woningbouw, sociale huisvesting, corporatiewoning
  pl: mieszkanie komunalne, budownictwo społeczne, TBS, mieszkanie socjalne, lokale socjalne, lokale komunalne
  pt: habitação social, habitação pública, renda acessível, habitações sociais, bairro social, renda apoiada, casas de renda acessível
  ro: locuință socială, locuințe sociale, ANL, locuințe ANL, cerere locuință socială
  sk: sociálne bývanie, nájomný byt, mestský byt, štartovací byt, sociálny byt
  sl: neprofitno stanovanje, socialno stanovanje, občinsko stanovanje, stanovanjski sklad najem
  sv: allmännytta, social bostad, kommunal bostad, bostadskö, kommunalt bostadsbolag, allmännyttan
  see: housing, rent, homelessness

real estate:
  bg: недвижим имот, недвижими имоти, ?имот, имоти за продажба, агенция за имоти, брокер, агенция недвижими
  cs: nemovitost, ?reality, realitní kancelář, realitka, realitní, makléř, realitní makléř
  da: fast ejendom, ejendomsmægler, ?ejendom, købe hus, købe bolig, huskøb
  de: Immobilie, Immobilienmarkt, Makler, Immobilienmakler, Hauskauf
  el: ακίνητο, ακίνητα, μεσιτικό γραφείο, μεσίτης, αγορά σπιτιού, κτηματομεσίτης
  en: real estate, property market, estate agent, ?property, realtor, property for sale
  es: inmobiliaria, bienes inmuebles, inmueble, agente inmobiliario, pisos en venta, ?propiedades
  et: kinnisvara, kinnisvaraturg, maakler, kinnisvarabüroo, kinnisvaramaakler, kinnisvaraturu
  fi: kiinteistö, kiinteistömarkkinat, kiinteistönvälitys, kiinteistönvälittäjä, talon osto, asuntokauppa, Oikotie
  fr: immobilier, bien immobilier, agence immobilière, immo, annonces immobilières, agent immobilier
  ga: eastát réadach, réadmhaoin, maoin dhochorraithe, gníomhaire eastáit, gníomhairí eastáit, ceantálaí, Daft
  hr: nekretnina, nekretnine, agencija za nekretnine, agent za nekretnine, nekretninski
  hu: ingatlan, ingatlanpiac, ingatlanok, ingatlanos, ingatlanközvetítő, házvásárlás, lakásvásárlás
  it: ?immobile, immobiliare, mercato immobiliare, agenzia immobiliare, agente immobiliare, annunci immobiliari, immobiliari
  lt: nekilnojamasis turtas, ?NT, NT brokeris, nekilnojamojo turto agentūra, NT agentūra
  lv: nekustamais īpašums, nekustamie īpašumi, mākleris, nekustamo īpašumu aģentūra
  mt: proprjetà immobbli, immobbli, proprjetà, real estate, sensar, estate agent
  nl: vastgoed, onroerend goed, makelaar, huis kopen, huis verkopen, woning kopen, immo
  pl: nieruchomość, nieruchomości, rynek nieruchomości, agencja nieruchomości, biuro nieruchomości, pośrednik nieruchomości, deweloper mieszkaniowy
  pt: imóvel, imobiliário, mercado imobiliário, imobiliária, imóveis, agente imobiliário, casas à venda
  ro: imobiliare, bun imobil, proprietate imobiliară, agenție imobiliară, anunțuri imobiliare
  sk: nehnuteľnosť, nehnuteľnosti, ?reality, realitka, realitná kancelária, realitný, maklér
  sl: nepremičnina, nepremičnine, nepremičninska agencija, nepremičninski, nepremičninski agent
  sv: fastighet, fastighetsmarknad, mäklare, fastighetsmäklare, köpa hus, köpa bostad, Hemnet
  see: property price, cadastre, housing

property price:
  bg: цени на имоти, цени на жилища, цена на апартамент, цена на къща, цена на квадрат
  cs: ceny nemovitostí, ceny bytů, cena domu, cena pozemku
  da: boligpriser, ejendomspriser, ejendomsvurdering, huspriser, kvadratmeterpris
  de: Immobilienpreise, Bodenrichtwert, Kaufpreise, Grundstückspreise, Hauspreise, Wohnungspreise
  el: τιμές ακινήτων, αντικειμενική αξία, αντικειμενικές αξίες, τιμές σπιτιών, τιμές κατοικιών
  en: property price, house prices, property valuation, property value, price of houses
  es: precio de la vivienda, valor catastral, precio de los pisos, precio de casas, precio m2
  et: kinnisvara hind, kinnisvarahinnad, maa hindamine, korterite hinnad, ruutmeetri hind
  fi: asuntojen hinnat, kiinteistöjen hinnat, asuntojen neliöhinnat, neliöhinta, asuntohinnat
  fr: prix immobilier, prix des logements, valeurs foncières, DVF, prix au m2, prix des maisons
  ga: praghsanna tithe, luacháil maoine, praghas tí, luach maoine
  hr: cijene nekretnina, cijene stanova, cijena kuće, cijena zemljišta, cijena kvadrata
  hu: ingatlanárak, lakásárak, lakásárindex, négyzetméterár
  it: prezzi delle case, quotazioni immobiliari, valori immobiliari, prezzo al mq, OMI
  lt: būsto kainos, nekilnojamojo turto kainos, NT kainos, butų kainos, butų kainų
  lv: nekustamā īpašuma cenas, mājokļu cenas, kadastrālā vērtība, dzīvokļu cenas, māju cenas
  mt: prezzijiet tal-proprjetà, prezzijiet tad-djar, prezz ta' appartament
  nl: huizenprijzen, woningprijs, WOZ-waarde, huizenprijs, woningprijzen, WOZ, vastgoedprijzen
  pl: ceny mieszkań, ceny nieruchomości, ceny domów, cena za metr, cena działki
  pt: preço da habitação, preços das casas, valor patrimonial, preço dos imóveis, preço por m2, avaliação de casas
  ro: prețul locuințelor, prețuri imobiliare, preț apartamente, preț case, prețuri apartamente, preț pe metru pătrat
  sk: ceny nehnuteľností, ceny bytov, cena domu, cena pozemku
  sl: cene nepremičnin, cene stanovanj, cena hiše, cena parcele, cena na kvadrat
  sv: bostadspriser, fastighetspriser, huspriser, lägenhetspriser, villapriser
  see: real estate, rent

household:
  bg: домакинство, домакинства
  cs: domácnost, domácnosti
  da: husstand, husholdning
  de: ?Haushalt, Privathaushalt, ?Haushalte, Haushaltsgröße
  el: νοικοκυριό, νοικοκυριά
  en: household, households
  es: ?hogar, hogares, unidad familiar, unidades familiares
  et: leibkond, leibkonnad
  fi: kotitalous, asuntokunta, kotitaloudet, ruokakunta
  fr: ?ménage, ménages, foyer fiscal, ?foyers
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
  sv: hushåll, hushållstyp
  see: family, population, housing

student housing:
  bg: студентско общежитие, общежитие, общежития, квартира за студенти
  cs: kolej, ubytování studentů, studentské koleje, ubytování pro studenty
  da: studiebolig, kollegium, ungdomsbolig, kollegier, kollegieværelse
  de: Studentenwohnheim, Studierendenwohnheim, Studentenwohnung, Wohnheim, Studentenzimmer, Studentenbude, Studentenbuden, Wohnheimplätze, Wohnheimplatz
  el: φοιτητική εστία, φοιτητική στέγη, φοιτητικές εστίες, φοιτητικά δωμάτια
  en: student housing, student accommodation, halls of residence, student flat, dorm, student room, student dormitory
  es: residencia universitaria, colegio mayor, piso de estudiantes, residencias de estudiantes, habitación para estudiantes
  et: ühiselamu, üliõpilaselamu, ühika
  fi: opiskelija-asunto, opiskelija-asuntola, opiskelija-asunnot, soluasunto, HOAS, soluasunnon
  fr: résidence universitaire, logement étudiant, cité universitaire, logement Crous, chambre étudiante, colocation étudiante
  ga: lóistín mac léinn
  hr: studentski dom, studentski smještaj, soba za studente
  hu: kollégium, diákszálló, kollégiumok, diákotthon, diákalbérlet, diákalbérletek
  it: residenza universitaria, studentato, alloggio per studenti, stanza per studenti, studentati, posto letto studenti, case per studenti
  lt: studentų bendrabutis, bendrabutis, bendrabučiai
  lv: studentu kopmītnes, kopmītnes, dienesta viesnīca, kojas
  mt: akkomodazzjoni għall-istudenti
  nl: studentenhuisvesting, studentenkamer, kot, studentenhuis, studentenhuizen
  pl: akademik, dom studencki, mieszkanie dla studentów
  pt: residência universitária, residência de estudantes, quarto para estudantes, alojamento estudantil, república de estudantes
  ro: cămin studențesc, cazare studenți, cămine studențești, chirie pentru studenți, loc la cămin
  sk: internát, študentský domov, ubytovanie pre študentov
  sl: študentski dom, dijaški dom, študentski domovi, soba za študente
  sv: studentbostad, studentlägenhet, studentrum, studentbostäder, studentkorridor
  see: student, housing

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
  bg: култура, културен, културна институция, културни, културно събитие
  cs: kultura, kulturní, kulturní akce
  da: kultur, kulturel, kulturliv, kulturinstitution
  de: Kultur, kulturell, Kultureinrichtung, Kulturangebote, Kulturstätte
  el: πολιτισμός, πολιτιστικός, πολιτιστικά, κουλτούρα
  en: culture, cultural, cultural institution, cultural life, arts and culture
  es: cultura, cultural, equipamiento cultural, agenda de cultura
  et: kultuur, kultuuriline, kultuuriasutus, kultuuriüritus, kultuurilise, kultuuriasutused, kultuuriüritused
  fi: kulttuuri, kulttuurilaitos, kulttuuritarjonta, kulttuurilaitoksen
  fr: culture, culturel, équipement culturel, vie culturelle
  ga: cultúr, cultúrtha, cultúir
  hr: kultura, kulturni, kulturno događanje
  hu: kultúra, kulturális, közművelődés, kultúrai
  it: cultura, culturale, istituzione culturale, eventi culturali
  lt: kultūra, kultūrinis
  lv: kultūra, kultūras iestāde
  mt: kultura, kulturali
  nl: cultuur, cultureel, culturele instelling
  pl: kultura, kulturalny, instytucja kultury
  pt: cultura, cultural, equipamento cultural, agenda de cultura
  ro: cultură, cultural, instituție de cultură, evenimente culturale
  sk: kultúra, kultúrny, kultúrna akcia
  sl: kultura, kulturni, kulturna prireditev, kulturne prireditve
  sv: kultur, kulturell, kulturinstitution, kulturliv
  see: cultural heritage, museum, event

cultural heritage:
  bg: културно наследство, културни ценности, недвижими културни ценности, НИНКН
  cs: kulturní dědictví, památková péče, památkář, památkový
  da: kulturarv, bevaringsværdig
  de: Kulturerbe, Denkmalschutz, Kulturgut
  el: πολιτιστική κληρονομιά
  en: cultural heritage, heritage protection, ?heritage, heritage site
  es: patrimonio cultural, patrimonio histórico, ?patrimonio, patrimonio artístico, patrimonio arquitectónico, ?BIC
  et: kultuuripärand, muinsuskaitse, kultuuripäranna
  fi: kulttuuriperintö, rakennussuojelu, kulttuuriperinnön
  fr: patrimoine culturel, ?patrimoine, protection du patrimoine, patrimoine bâti, journées du patrimoine
  ga: oidhreacht chultúrtha, oidhreacht, oidhreachta
  hr: kulturna baština, kulturno dobro, baština, konzervatorski
  hu: kulturális örökség, örökségvédelem, műemlékvédelem, örökségvédelmi, műemlékvédelmi
  it: patrimonio culturale, beni culturali, patrimonio artistico, patrimonio storico, soprintendenza
  lt: kultūros paveldas, paveldosauga
  lv: kultūras mantojums, kultūrvēsturiskais mantojums
  mt: wirt kulturali, patrimonju kulturali
  nl: cultureel erfgoed, erfgoed, monumentenzorg
  pl: dziedzictwo kulturowe, ochrona zabytków, dziedzictwo
  pt: patrimônio cultural, patrimônio, património histórico
  ro: patrimoniu cultural, moștenire culturală, ?patrimoniu, patrimoniul cultural, bunuri de patrimoniu
  sk: kultúrne dedičstvo, pamiatková starostlivosť, pamiatkar, pamiatkový
  sl: kulturna dediščina, varstvo dediščine, dediščina, spomeniško varstvo
  sv: kulturarv, kulturmiljö, kulturmiljövård
  see: monument, museum, archaeology

monument:
  bg: паметник на културата, паметник, исторически паметник, паметници, монумент
  cs: památka, kulturní památka, pomník, památek, památník, kulturních památek
  da: fredet bygning, fortidsminde, mindesmærke, monument, fredede bygninger
  de: Denkmal, Baudenkmal, Kulturdenkmal, denkmalgeschützt, Gedenkstätte, Denkmäler, Denkmalliste, Denkmalpflege
  el: μνημείο, διατηρητέο κτίριο, διατηρητέα
  en: monument, listed building, historic building, memorial, historic monuments
  es: monumento, bien de interés cultural, edificio histórico, monumental, monumentos históricos, bienes de interés cultural
  et: mälestis, kultuurimälestis, mälestusmärk, mälestised, monument, monumendid, kultuurimälestised
  fi: muistomerkki, suojeltu rakennus, muinaisjäännös, monumentti, muinaisjäännöksen
  fr: monument, monument historique, bâtiment classé, mémorial
  ga: séadchomhartha, foirgneamh stairiúil, déanmhas cosanta, séadchomharthaí, leacht, leachta
  hr: spomenik, spomenik kulture, spomenici, zaštićena baština
  hu: műemlék, emlékmű, műemlékek, emlékművek, emlékhely
  it: monumento, edificio storico, bene vincolato, edifici storici, monumentale, beni architettonici
  lt: paminklas, kultūros vertybė, memorialas
  lv: piemineklis, kultūras piemineklis, piemiņas vieta
  mt: monument, bini storiku, binja skedata, tempji
  nl: monument, rijksmonument, gedenkteken, gedenkplaats, beschermd gebouw, onroerend erfgoed, beschermd monument
  pl: zabytek, pomnik, rejestr zabytków, zabytki, zabytków, zabytkowy
  pt: monumento, imóvel classificado, edifício histórico, monumental, monumento nacional
  ro: monument, monument istoric, clădire istorică, clădiri istorice
  sk: pamiatka, kultúrna pamiatka, pomník, pamätník, pamiatok, kultúrnych pamiatok, pamätníci
  sl: spomenik, kulturni spomenik, obeležje
  sv: minnesmärke, byggnadsminne, kulturminne, monument, K-märkt
  see: cultural heritage, castle, sights

museum:
  bg: музей, музейна колекция, музеи, музеен, музейни
  cs: muzeum, muzejní sbírka, muzejní, muzejních sbírek
  da: museum, museumssamling, museer
  de: Museum, Museumssammlung, Museen
  el: μουσείο, συλλογή μουσείου, μουσειακός
  en: museum, museum collection
  es: museo, colección de museo, museístico
  et: muuseum, muuseumikogu, muuseumipilet, muuseumipileti
  fi: museo, museokokoelma
  fr: musée, collection de musée, muséum
  ga: músaem, iarsmalann, músaeim, iarsmalanna, iarsmalainne
  hr: muzej, muzejska zbirka, muzejski
  hu: múzeum, múzeumi gyűjtemény, múzeumok
  it: museo, collezione museale, museale
  lt: muziejus, muziejaus rinkinys
  lv: muzejs, muzeja krājums
  mt: mużew, Heritage Malta
  nl: museum, museumcollectie, musea
  pl: muzeum, zbiory muzealne, muzea, muzealny
  pt: museu, coleção de museu, museus, museológico
  ro: muzeu, colecție muzeală, muzee, muzeul, muzeal
  sk: múzeum, zbierka múzea, múzeá, múzejný
  sl: muzej, muzejska zbirka, muzejski
  sv: museum, museisamling, museer, museet
  see: exhibition, cultural heritage, art

exhibition:
  bg: изложба, художествена галерия, експозиция, галерия
  cs: výstava, galerie, expozice, vernisáž
  da: udstilling, galleri, kunsthal, udstille, fernisering
  de: Ausstellung, Galerie, Kunsthalle
  el: έκθεση τέχνης, πινακοθήκη, γκαλερί, γκαλερί τέχνης
  en: exhibition, gallery, art gallery
  es: ?exposición, galería, sala de exposiciones, exposición de arte, galería de arte
  et: näitus, galerii, näitused, kunstinäitus, kunstinäitused
  fi: näyttely, galleria, galleriat, taidenäyttely
  fr: exposition artistique, galerie, salle d'exposition, ?exposition, expo, galerie d'art, vernissage
  ga: taispeántas, gailearaí, dánlann, taispeántais, gailearaithe, dánlainne, dánlanna
  hr: izložba, galerija, otvorenje izložbe
  hu: kiállítás, galéria, galériák, kiállítani, tárlat, tárlatok, műcsarnok
  it: ?mostra, ?galleria, pinacoteca, mostra d'arte, ?esposizione, gallerie d'arte, mostre
  lt: paroda, galerija
  lv: izstāde, galerija, izstāžu
  mt: wirja, esibizzjoni, gallerija
  nl: tentoonstelling, expositie, galerie, exposeren, galeries, exposities
  pl: wystawa, ?galeria, ?ekspozycja, wernisaż
  pt: exposição, galeria, exposições, exposição de arte, galeria de arte, ?mostra
  ro: expoziție, galerie de artă, expoziții, ?galerie, vernisaj
  sk: výstava, galéria, vernisáž, expozícia, galérií, expozícií
  sl: razstava, galerija, otvoritev razstave
  sv: utställning, galleri, konsthall, ställa ut, vernissage
  see: museum, art, event

art:
  bg: изкуство, художник, картина, художници, художествен, живопис
  cs: umění, umělecké dílo, umělec, ?obraz, umělci, umělecký, malíř
  da: kunst, kunstværk, kunstner, maleri
  de: ?Kunst, Kunstwerk, Künstler, Gemälde, Künstlerin, Bildende Kunst, Malerei
  el: τέχνη, έργο τέχνης, καλλιτέχνης, ζωγραφική, ζωγράφος
  en: art, artwork, artist, painting, paintings, painter, fine art
  es: arte, obra de arte, artista, pintura, bellas artes, ?cuadro, ?cuadros
  et: kunst, kunstiteos, kunstnik, maal, maalid, kunstiteosed, kunstigalerii
  fi: taide, taideteos, taiteilija, maalaus, taulu, kuvataide, taiteen
  fr: œuvre d'art, beaux-arts, artiste, peinture, arts
  ga: ealaín, ealaíontóir, saothar ealaíne, ealaíne, ealaíontóirí
  hr: umjetnost, umjetničko djelo, umjetnik, ?slika, umjetnici, umjetnički, slikar
  hu: művészet, műalkotás, művész, festmény, festő, művészeti
  it: arte, opera d'arte, artista, dipinto, ?quadro, pittore
  lt: menas, meno kūrinys, menininkas, ?paveikslas, dailė, dailininkas, tapyba
  lv: māksla, mākslas darbs, mākslinieks, glezna, gleznotājs, glezniecība
  mt: arti, xogħol tal-arti, artist, pittura, kwadri
  nl: kunst, ?kunstwerk, kunstenaar, schilderij, kunstschilder
  pl: ?sztuka, dzieło sztuki, artysta, malarstwo, artyści, obraz olejny, artystyczny
  pt: arte, obra de arte, artista, pintura, ?artes, ?quadro, artes plásticas
  ro: artă, operă de artă, artist, pictură, arte, tablou, tablouri
  sk: umenie, umelecké dielo, umelec, maľba, umelci, umelecký, maliar
  sl: umetnost, umetniško delo, umetnik, slikarstvo, umetniški, slikar, slike na platnu
  sv: konst, konstverk, konstnär, målning, konstnärer, tavlor, måleri
  see: museum, exhibition, public art

public art:
  bg: скулптура, статуя, стенопис, скулптор
  cs: socha, umění ve veřejném prostoru, mural, sochař
  da: skulptur, statue, kunst i det offentlige rum, vægmaleri
  de: Kunst im öffentlichen Raum, Skulptur, Wandbild, Statue, Kunstwerke im öffentlichen Raum
  el: γλυπτό, άγαλμα, τοιχογραφία, δημόσια τέχνη, γλυπτική
  en: public art, sculpture, statue, mural, street art
  es: arte público, escultura, estatua, mural, arte urbano
  et: skulptuur, avaliku ruumi kunst, seinamaaling, kuju, monumentaalkunst, monumentaalkunsti
  fi: julkinen taide, veistos, patsas, muraali, patsaat, veistokset
  fr: art dans l'espace public, sculpture, statue, fresque murale, street art, fresques
  ga: ealaín phoiblí, dealbh, múrmhaisiú, dealbha, múrmhaisithe
  hr: skulptura, kip, mural, kipar
  hu: szobor, köztéri alkotás, falfestmény, szobrok, köztéri szobor, szobrász
  it: arte pubblica, scultura, statua, murale, murales, street art
  lt: skulptūra, statula, freska
  lv: skulptūra, tēlniecība, sienas gleznojums, statuja
  mt: skultura, statwa, arti pubblika, vara
  nl: kunst in de openbare ruimte, beeldhouwwerk, standbeeld, muurschildering, sculptuur, beeldhouwer
  pl: rzeźba, sztuka w przestrzeni publicznej, posąg, mural
  pt: arte pública, escultura, estátua, mural, arte urbana, murais
  ro: sculptură, statuie, artă publică, murală, arta stradală, street art
  sk: socha, umenie vo verejnom priestore, nástenná maľba, sochár, nástenných malieb
  sl: kip, javna plastika, stenska poslikava, kipar, skulptura, mural
  sv: offentlig konst, skulptur, staty, muralmålning
  see: art, monument

library:
  bg: библиотека, библиотечен, вземане на книги, библиотечни
  cs: knihovna, knihovní, půjčit knihu, knihoven
  da: bibliotek, folkebibliotek, låne bøger, bibliotekar
  de: Bibliothek, Bücherei, Stadtbibliothek, Bücher ausleihen, Stadtbücherei
  el: βιβλιοθήκη, δημόσια βιβλιοθήκη, βιβλιοθηκονόμος
  en: library, public library, borrow books, librarian
  es: biblioteca, biblioteca pública, préstamo de libros, bibliotecario
  et: raamatukogu, rahvaraamatukogu, raamatukoguhoidja
  fi: kirjasto, kirjastot, lainata kirja, kirjastonhoitaja, kirjastokortti
  fr: bibliothèque, médiathèque, emprunter un livre, bibliothécaire
  ga: leabharlann, leabharlann phoiblí, leabharlanna, leabharlannaí, leabharlainne
  hr: knjižnica, gradska knjižnica, posudba knjiga, biblioteka
  hu: könyvtár, közkönyvtár, könyvkölcsönzés, könyvtáros
  it: biblioteca, biblioteca comunale, prestito libri, bibliotecario, biblioteche
  lt: biblioteka, viešoji biblioteka, bibliotekininkas
  lv: bibliotēka, publiskā bibliotēka, bibliotekārs
  mt: librerija, librerija pubblika, librar
  nl: bibliotheek, openbare bibliotheek, bieb, boeken lenen
  pl: biblioteka, biblioteka publiczna, wypożyczyć książkę, biblioteczny
  pt: biblioteca, biblioteca municipal, empréstimo de livros, bibliotecário
  ro: bibliotecă, bibliotecă publică, împrumut cărți, bibliotecar
  sk: knižnica, verejná knižnica, požičať knihu
  sl: knjižnica, splošna knjižnica, izposoja knjig, knjižničen
  sv: bibliotek, folkbibliotek, biblioteket, låna böcker, bibliotekarie
  see: book, archive

book:
  bg: книга, книги, издателство, книжарница, роман, книжен, книжни
  cs: kniha, knihy, nakladatelství, knížka, knihkupectví, román, knížek
  da: bog, bøger, forlag, boghandel, boghandler, roman
  de: Buch, Bücher, Verlag, Buchhandlung, Buchladen, Roman
  el: βιβλίο, βιβλία, εκδότης, βιβλιοπωλείο, εκδόσεις βιβλίων, εκδοτικός οίκος
  en: book, books, publisher, bookshop, bookstore
  es: libro, libros, editorial, leer libros, librería
  et: raamat, raamatud, kirjastus, raamatupood, raamatupoe, raamatupoodi
  fi: kirja, kirjat, kustantaja, kirjakauppa, romaani, kustantamo
  fr: ?livre, livres, édition de livres, bouquin, librairie, ?édition
  ga: leabhar, leabhair, foilsitheoir leabhar, foilsitheoir, foilsitheoirí
  hr: knjiga, knjige, nakladnik, knjižara, roman, knjižni, nakladništvo
  hu: könyv, könyvek, könyvkiadó, könyvesbolt, regény, könyvesboltok
  it: libro, libri, casa editrice, ?libreria, editoria
  lt: knyga, knygos, leidykla, knygynas
  lv: grāmata, grāmatas, izdevniecība, grāmatnīca
  mt: ktieb, kotba, pubblikatur, bookshop
  nl: boek, ?boeken, uitgeverij, boekhandel, boekwinkel, uitgever, roman
  pl: książka, książki, wydawnictwo, książek, księgarnia, powieść
  pt: livro, livros, editora, leitura de livros
  ro: carte, editură, librărie
  sk: kniha, knihy, vydavateľstvo, knižka, kníhkupectvo, román, knižiek
  sl: knjiga, knjige, založba, knjigarna, roman, knjižni
  sv: bok, böcker, bokförlag, bokhandel, bokaffär, roman, förlag
  see: library, literature, bibliographic data

literature:
  bg: литература, писател, поезия, стихове, поет, литературен, стихотворение
  cs: literatura, spisovatel, poezie, básně, literární, báseň
  da: litteratur, forfatter, digt, poesi
  de: ?Literatur, Schriftsteller, Dichtung, Autor, Schriftstellerin, Gedichte
  el: λογοτεχνία, συγγραφέας, ποίηση, ποίημα, μυθιστόρημα, συγγραφείς
  en: literature, writer, poetry, novel, poet, poem
  es: literatura, escritor, poesía, literario, novela, poeta
  et: ilukirjandus, kirjandus, kirjanik, luule, luuletus, romaan
  fi: kirjallisuus, kirjailija, runous, runo, kirjallisuuden, runouksen
  fr: littérature, écrivain, poésie, littéraire, roman, poète
  ga: litríocht, scríbhneoir, filíocht, úrscéal, filí, dán, gearrscéal
  hr: književnost, ?pisac, poezija, pisci, pjesnik, književni, pjesme i proza
  hu: szépirodalom, irodalom, költészet, költő, vers, író, szépirodalmi
  it: letteratura, scrittore, poesia, romanzo, letterario, poeta
  lt: literatūra, rašytojas, poezija, romanas, eilėraščiai
  lv: literatūra, rakstnieks, dzeja, romāns, dzejoļi
  mt: letteratura, kittieb, poeżija, rumanz, poeta
  nl: literatuur, schrijver, poëzie, gedicht, auteur
  pl: literatura, pisarz, poezja, literacki, ?wiersz, poeta, literackiego
  pt: literatura, escritor, poesia, romance, literário, poeta
  ro: literatură, scriitor, poezie, poet, literar, ?roman, ?romane
  sk: literatúra, spisovateľ, poézia, básne, literárny, báseň, poézií
  sl: književnost, pisatelj, poezija, pesnik, literaren, pesmi in proza
  sv: litteratur, författare, poesi, dikter, författarinna
  see: book, library

bibliographic data:
  bg: библиографски данни, библиотечен каталог, библиография
  cs: bibliografie, bibliografická data, knihovní katalog
  da: bibliografiske data, bibliotekskatalog, ISBN
  de: bibliografische Daten, Bibliothekskatalog, Bibliografie, ISBN
  el: βιβλιογραφικά δεδομένα, βιβλιογραφία, κατάλογος βιβλιοθήκης
  en: bibliographic data, library catalogue, bibliography, ISBN
  es: datos bibliográficos, catálogo de biblioteca, bibliografía, ISBN
  et: bibliograafilised andmed, bibliograafia, raamatukogu kataloog
  fi: bibliografiset tiedot, kirjastoluettelo, bibliografia
  fr: données bibliographiques, catalogue de bibliothèque, notice bibliographique
  ga: sonraí bibleagrafacha, catalóg leabharlainne
  hr: bibliografski podaci, knjižnični katalog, bibliografija
  hu: bibliográfiai adatok, könyvtári katalógus, bibliográfia, bibliográfiai
  it: dati bibliografici, catalogo bibliografico, bibliografia
  lt: bibliografiniai duomenys, bibliotekos katalogas, bibliografija
  lv: bibliogrāfiskie dati, bibliotēkas katalogs, bibliogrāfija
  mt: data biblijografika, katalgu tal-librerija
  nl: bibliografische gegevens, bibliotheekcatalogus, bibliografie
  pl: dane bibliograficzne, katalog biblioteczny, bibliografia
  pt: dados bibliográficos, catálogo de biblioteca, bibliografia
  ro: date bibliografice, catalog de bibliotecă, bibliografie
  sk: bibliografické údaje, knižničný katalóg, bibliografia, bibliografií
  sl: bibliografski podatki, knjižnični katalog, bibliografija
  sv: bibliografiska data, bibliotekskatalog, bibliografi
  see: library, book

archive:
  bg: държавен архив, архивни документи, архивен фонд, архив, архивен, архивни
  cs: státní archiv, archiválie, archivní dokumenty, archiv, archivní
  da: arkivalier, rigsarkivet, stadsarkiv, arkiv, landsarkiv
  de: Stadtarchiv, Landesarchiv, Archivgut, historische Akten, Archiv, Staatsarchiv
  el: ιστορικό αρχείο, γενικά αρχεία του κράτους, αρχειακό υλικό, ΓΑΚ, αρχειονόμος
  en: historical archive, national archives, archival records, archivist, city archive, archives
  es: archivo histórico, documentos de archivo, fondo documental, archivo municipal, archivero, ?archivo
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
  pl: archiwum państwowe, archiwalia, materiały archiwalne, archiwum, archiwa, archiwalny
  pt: arquivo histórico, arquivo municipal, documentos de arquivo, ?arquivos, arquivo distrital, Torre do Tombo
  ro: arhivele naționale, arhivă istorică, documente de arhivă, arhivele statului, arhivar, arhive, arhivă
  sk: štátny archív, archívne dokumenty, historický archív, archív, archívny
  sl: arhivsko gradivo, zgodovinski arhiv, Arhiv Republike Slovenije, arhiv, arhivski
  sv: riksarkivet, stadsarkiv, arkivhandlingar, arkiv, landsarkiv, kommunarkiv
  see: history, library, genealogy

history:
  bg: история, исторически, историк, минало, историци
  cs: historie, dějiny, historický, dějepis, historik, historici
  da: historie, historisk
  de: ?Geschichte, historisch
  el: ιστορία, ιστορικός
  en: history, historical, historian
  es: historia, histórico
  et: ajalugu, ajalooline, ajaloo, ajaloolane, ajaloolise, ajaloolase
  fi: historia, historiallinen, historiallisen
  fr: ?histoire, historique, historien
  ga: stair, stairiúil, staire, staraí
  hr: povijest, povijesni, povjesničar, prošlost
  hu: történelem, történelmi
  it: ?storia, storico
  lt: istorija, istorinis, istorikas
  lv: vēsture, vēsturisks, vēsturnieks
  mt: storja, storiku, ġrajja
  nl: geschiedenis, historisch
  pl: historia, historyczny, dzieje, historyk, historycy
  pt: história, histórico, historiador
  ro: istorie, istoric
  sk: história, dejiny, historický, dejepis, historik, histórií, historici
  sl: zgodovina, zgodovinski, zgodovinar, preteklost
  sv: historia, historisk
  see: cultural heritage, archive, archaeology

genealogy:
  bg: генеалогия, родословие, родословно дърво, предци, родова памет
  cs: genealogie, rodokmen, předci, matriky předků, původ rodu
  da: slægtsforskning, kirkebøger, stamtræ, slægt, forfædre, aner, stamtræer
  de: Ahnenforschung, Genealogie, Kirchenbuch, Stammbaum, Vorfahren, Familienforschung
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
  pl: genealogia, drzewo genealogiczne, przodkowie, przodków, księgi metrykalne, ksiąg metrykalnych
  pt: genealogia, árvore genealógica, antepassados
  ro: genealogie, arbore genealogic, strămoși
  sk: genealógia, rodokmeň, predkovia, pôvod rodu, genealógií
  sl: rodoslovje, genealogija, družinsko drevo, predniki, rodovnik
  sv: släktforskning, kyrkböcker, släktträd, anfäder, släktforska
  see: archive, history

archaeology:
  bg: археология, археологически обект, разкопки, археологически
  cs: archeologie, archeologické naleziště, vykopávky, archeolog
  da: arkæologi, udgravning, arkæologiske fund
  de: Archäologie, Bodendenkmal, Ausgrabung
  el: αρχαιολογία, αρχαιολογικός χώρος, ανασκαφή, αρχαία, αρχαιολόγος
  en: archaeology, archaeological site, excavation, archaeologist, excavations
  es: arqueología, yacimiento arqueológico, excavación arqueológica, arqueólogo, yacimientos
  et: arheoloogia, arheoloogiamälestis, kaevamised, arheoloog, arheoloogiamälestised
  fi: arkeologia, arkeologiset kohteet, kaivaukset
  fr: archéologie, site archéologique, fouilles archéologiques, archéologue, fouilles
  ga: seandálaíocht, láithreán seandálaíochta, tochailt, seandálaíochta
  hr: arheologija, arheološko nalazište, iskopavanje, arheolog, arheolozi
  hu: régészet, régészeti lelőhely, ásatás, régészeti
  it: archeologia, sito archeologico, scavi archeologici, scavi
  lt: archeologija, archeologinė vietovė, archeologiniai kasinėjimai
  lv: arheoloģija, arheoloģiskais piemineklis, arheoloģiskie izrakumi
  mt: arkeoloġija, sit arkeoloġiku
  nl: archeologie, archeologische vindplaats, opgraving
  pl: archeologia, stanowisko archeologiczne, wykopaliska
  pt: arqueologia, sítio arqueológico, escavação arqueológica, escavações
  ro: arheologie, sit arheologic, săpături arheologice, situri arheologice
  sk: archeológia, archeologické nálezisko, vykopávky, archeológií
  sl: arheologija, arheološko najdišče, izkopavanje, arheolog
  sv: arkeologi, fornlämning, utgrävning
  see: cultural heritage, history

theatre:
  bg: театър, представление, театрална пиеса, театри, театрален, актьор, представления
  cs: divadlo, představení, divadelní hra, divadelní, herec, divadel, divadelních her
  da: teater, teaterforestilling, scenekunst, teatre, skuespil, revy, standup
  de: Theater, Schauspiel, Theateraufführung, ?Bühne, Theaterstück, Kabarett
  el: θέατρο, παράσταση, θεατρικός
  en: theatre, performing arts, stage play, theater, ?drama, ?shows
  es: teatro, artes escénicas, obra de teatro, espectáculos, obras de teatro, ?actor
  et: teater, etendus, etenduskunst, teatrid, etendused, lavastus, etenduskunsti
  fi: teatteri, teatteriesitys, esittävät taiteet, näytelmä, näyttelijä, stand up, teatteriesityksen
  fr: théâtre, spectacle vivant, pièce de théâtre, spectacle
  ga: amharclann, taibhealaíona, ?dráma, drámaíocht, drámaí, amharclainne, amharclanna
  hr: kazalište, predstava, izvedbene umjetnosti, kazališni, glumac, teatar, glumca
  hu: színház, színházi előadás, előadóművészet, színész, színdarab, színházjegy, előadóművészeti
  it: teatro, spettacolo dal vivo, rappresentazione teatrale, spettacolo, commedia
  lt: teatras, spektaklis, scenos menai
  lv: teātris, izrāde, skatuves māksla, izrāžu
  mt: teatru, arti tal-ispettaklu, drama, Manoel
  nl: theater, schouwburg, podiumkunsten, toneel, toneelstuk, acteur, cabaret
  pl: teatr, spektakl, sztuki sceniczne, teatralny, przedstawienie
  pt: teatro, artes do espetáculo, peça de teatro, espetáculo, ator
  ro: teatru, spectacol, piesă de teatru, teatre, piese de teatru, actor
  sk: divadlo, divadelné predstavenie, divadelný, herec, divadiel, herci
  sl: gledališče, gledališka predstava, uprizoritvene umetnosti, gledališki, igralec, igralca
  sv: teater, teaterföreställning, scenkonst, teatrar, skådespelare, pjäs, föreställning
  see: event, opera and ballet, concert

opera and ballet:
  bg: опера, балет, танц, танцов, уроци по танци, танцувам
  cs: opera, balet, tanec, taneční, tančit, kurz tance
  da: opera, ballet, dans, danse, danseskole
  de: Oper, Ballett, Tanz, Opernhaus, Tanzkurs, Opern
  el: όπερα, μπαλέτο, χορός, χορευτής
  en: opera, ballet, dance, dance school, dance classes
  es: ópera, ballet, danza, bailar, clases de baile
  et: ooper, ballett, tants, tantsimine, tantsukool, balletikool, tantsu
  fi: ooppera, baletti, tanssi, tanssikoulu, tanssitunti, tanssitunnin
  fr: opéra, ballet, danse, chorégraphie, cours de danse
  ga: ceoldráma, bailé, damhsa, damhsaí, céilí, rince
  hr: opera, balet, ples, plesni, plesati, tečaj plesa
  hu: opera, balett, tánc, táncolni, tánciskola, operaház, táncórák
  it: opera lirica, balletto, danza, lirica, ?ballo, scuola di danza
  lt: opera, baletas, šokis
  lv: opera, balets, deja, dejošana
  mt: opra, ballet, żfin, żeffiena, ballerina
  nl: opera, ballet, dans, dansen, dansschool, dansles
  pl: opera, balet, taniec, taniec towarzyski, tańca, tańczyć, kurs tańca
  pt: ópera, bailado, dança, aulas de dança, ballet
  ro: operă, balet, dans, dansuri, cursuri de dans
  sk: opera, balet, tanec, tanečný, tancovať, kurz tanca
  sl: opera, balet, ples, plesni, plesati, plesni tečaj
  sv: opera, balett, dans, dansa, dansskola, danskurs
  see: theatre, music

concert:
  bg: концерт, концертна зала, концертен, филхармония, концертни
  cs: koncert, koncertní sál, koncertní, filharmonie
  da: koncert, koncertsal, spillested, livemusik, koncertbilletter
  de: Konzert, Konzerthalle, Konzertsaal, Livemusik, Konzertkarten
  el: συναυλία, αίθουσα συναυλιών, συναυλίες, λάιβ
  en: concert, concert hall, live music, gig
  es: concierto, sala de conciertos, música en vivo, música en directo, festival de música
  et: kontsert, kontserdisaal, kontserdid, kontsertid, kontserdipiletid, kontserdisaali
  fi: konsertti, konserttitalo, keikka, keikat, livemusiikki, livemusiikin
  fr: concert, salle de concert, concerts, festival de musique
  ga: ceolchoirm, ceoláras, ceolchoirmeacha, gig, ceolchoirme, ceolárais
  hr: koncert, koncertna dvorana, koncertni, filharmonija
  hu: koncert, hangverseny, koncertterem, koncertek, élőzene, koncertjegy, koncerttermek
  it: ?concerto, sala da concerto, musica dal vivo, concerti, live music
  lt: koncertas, koncertų salė
  lv: koncerts, koncertzāle
  mt: kunċert, sala tal-kunċerti
  nl: concert, concertzaal, livemuziek, ?optreden, concertkaartjes
  pl: koncert, sala koncertowa, filharmonia
  pt: concerto, sala de concertos, música ao vivo, espetáculo musical
  ro: concert, sală de concerte, muzică live
  sk: koncert, koncertná sála, koncertný, filharmónia, filharmónií
  sl: koncert, koncertna dvorana, koncertni, filharmonija
  sv: konsert, konserthus, livemusik, spelning, konsertbiljetter
  see: music, event

music:
  bg: музика, музикален, песен, песни, музикант, музикална група, музикални
  cs: hudba, hudební, píseň, písničky, kapela, hudebník, písně
  da: musik, sang, musikskole, kor, orkester, ?band
  de: Musik, Musikschule, Lied, Chor, Orchester, ?Band
  el: μουσική, τραγούδι, ωδείο
  en: music, song, music school, musician, musical instrument
  es: música, canción, escuela de música, musical, instrumento musical, conservatorio de música
  et: muusika, laul, muusikakool, bänd, laulupidu, koor, laulu
  fi: musiikki, laulu, musiikkikoulu, muusikko, kuoro, orkesteri, bändi
  fr: musique, chanson, conservatoire de musique, musical, musicien, école de musique, instrument de musique
  ga: ceol, amhrán, scoil cheoil, ceoltóir, ceoltóirí, amhráin
  hr: glazba, pjesma, glazbena škola, glazbenik, muzika, glazbeni, sastav
  hu: zene, dal, zeneiskola, zenész, kórus, zenekar, énekelni
  it: musica, canzone, scuola di musica, musicale, strumento musicale
  lt: muzika, daina, muzikos mokykla, muzikinis, choras
  lv: mūzika, dziesma, mūzikas skola, koris
  mt: mużika, kanzunetta, skola tal-mużika, mużiċist, kant, banda, baned
  nl: muziek, lied, muziekschool, muzikant, liedjes, koor, orkest
  pl: muzyka, piosenka, szkoła muzyczna, muzyczny, zespół muzyczny, piosenek
  pt: música, canção, escola de música, musical, canções, instrumento musical, conservatório
  ro: muzică, cântec, școală de muzică, muzician, instrument muzical
  sk: hudba, pieseň, hudobná škola, pesnička, kapela, hudobník, piesne
  sl: glasba, pesem, glasbena šola, glasbenik, glasbeni, pesmi, ansambel
  sv: musik, sång, musikskola, orkester, ?band, ?låt
  see: concert, culture

cinema:
  bg: кино, филм, филми, филмов, кинотеатър, киносалон, кинотеатри
  cs: kino, film, kinematografie, filmový
  da: biograf, biografbilletter, spillefilm, biograffilm, film i biografen, biffen
  de: Kino, Film, Filmförderung, Kinos, Kinoprogramm, Spielfilm, Kinosaal, Kinosäle
  el: κινηματογράφος, σινεμά, ταινία, σινεμά ταινίες, ταινίες
  en: cinema, film, movie, movie theater
  es: cine, película, sala de cine, cartelera, cinematográfico
  et: kino, film, filmid, kinokava, kinofilm
  fi: elokuvateatteri, elokuva, elokuvat, leffa, leffateatteri
  fr: cinéma, film, salle de cinéma, séances de cinéma
  ga: pictiúrlann, scannán, cineama, scannáin, pictiúrlanna, pictiúrlainne
  hr: kino, film, filmovi, filmski, kinodvorana
  hu: mozi, film, filmek, moziműsor, filmszínház
  it: cinema, film, sala cinematografica, cinematografo, cinema oggi, multisala
  lt: kino teatras, kinas, filmas
  lv: kinoteātris, kino, filma, kinofilmas
  mt: ċinema, film, films, cinemas
  nl: bioscoop, film, films, speelfilm, filmzaal
  pl: kino, film, kinematografia, ?repertuar
  pt: cinema, filme, sala de cinema, sessões de cinema
  ro: cinematograf, film, cinema, program cinema
  sk: kino, film, kinematografia, filmový, kinematografií
  sl: kino, film, kinematograf, filmski
  sv: biograf, film, ?bio, se på bio, spelfilm
  see: culture, event

radio and television:
  bg: телевизия, радио, телевизионна програма, ТВ, телевизионен, БНТ, ТВ програма
  cs: televize, rozhlas, vysílání, TV, televizní, rádio, rozhlasový
  da: fjernsyn, tv, radio, tv-kanal, DR, radiokanal, tv-program
  de: Fernsehen, Rundfunk, Radio, Fernsehprogramm, TV, Radiosender, Fernsehsender
  el: τηλεόραση, ραδιόφωνο, ραδιοτηλεόραση, ραδιοφωνικός, κανάλια, ΕΡΤ, τηλεοπτικός
  en: television, TV, radio, broadcasting, TV channel, television channel, TV programme
  es: televisión, radio, radiodifusión, TV, televisivo, canal de televisión, programación de TV
  et: televisioon, raadio, ringhääling, teler, telekanal, ERR, telekas
  fi: televisio, radio, yleisradio, TV, tv-kanava, Yle, tv-ohjelmat
  fr: télévision, radio, audiovisuel, télé, TV, chaîne de télévision, programme télé
  ga: teilifís, raidió, craoltóireacht, TG4, RTÉ, teilifíse
  hr: televizija, radio, radiodifuzija, TV, televizijski, HRT, TV program
  hu: televízió, rádió, műsorszórás, tévé, TV, tévécsatorna, rádióállomás
  it: televisione, radio, radiodiffusione, tv, canale televisivo, RAI, programmi TV
  lt: televizija, radijas, transliavimas, LRT, televizorius, TV
  lv: televīzija, radio, apraide, televizors, LTV, TV
  mt: televiżjoni, radju, xandir, TV, PBS, TVM
  nl: televisie, radio, omroep, tv, tv-zender, radiozender, televisieprogramma
  pl: telewizja, radio, radiofonia, TV, telewizyjny, stacja radiowa, program TV
  pt: televisão, rádio, radiodifusão, TV, canal de televisão, programação de TV, televisivo
  ro: televiziune, radio, radiodifuziune, TV, televizor, post de televiziune, program TV
  sk: televízia, rozhlas, vysielanie, TV, televízny, rádio, rozhlasový
  sl: televizija, radio, radiodifuzija, TV, televizijski, radijski, RTV
  sv: television, tv, radio, rundradio, tv-kanal, radiokanal, SVT
  see: news, cinema

news:
  bg: новини, вестник, медии, ?преса, вестници, журналист, актуално
  cs: ?zprávy, noviny, média, ?tisk, aktuality, zpravodajství, novinář
  da: nyheder, avis, medier, ?presse, journalist, dagblad
  de: Nachrichten, Zeitung, Medien, ?Presse, Journalist, Schlagzeilen
  el: ειδήσεις, εφημερίδα, μέσα ενημέρωσης, ?τύπος, δημοσιογράφος, ΜΜΕ ενημέρωση, ?νέα
  en: news, newspaper, ?media, ?press, journalist, headlines, journalism
  es: noticias, periódico, medios de comunicación, ?prensa, periódicos, periodista, ?actualidad
  et: uudised, ajaleht, meedia, ajakirjandus, uudis, ajakirjanik, päevaleht
  fi: uutiset, sanomalehti, media, lehdistö, uutinen, ?lehti, ?lehdet
  fr: actualités, ?journal, médias, ?presse, actu, infos
  ga: nuacht, nuachtán, na meáin, iriseoir, nuachta, iriseoirí
  hr: vijesti, novine, mediji, ?tisak, novinar, novosti, aktualno
  hu: hírek, újság, média, sajtó, hírportál, újságíró, napilap
  it: notizie, giornale, ?media, ?stampa, quotidiani, cronaca
  lt: naujienos, laikraštis, žiniasklaida, ?spauda, laikraščiai, žurnalistas
  lv: ziņas, avīze, plašsaziņas līdzekļi, prese, jaunumi, laikraksts, žurnālists
  mt: aħbarijiet, gazzetta, midja, ġurnali, ġurnalist, Times of Malta
  nl: nieuws, krant, media, ?pers, nieuwsberichten, journalist
  pl: wiadomości, gazeta, ?media, prasa, ?aktualności, newsy, dziennikarz
  pt: notícias, jornal, meios de comunicação, ?imprensa, jornais, atualidade, comunicação social
  ro: știri, ziar, mass-media, presă, jurnalist, ziarist
  sk: ?správy, noviny, médiá, ?tlač, spravodajstvo, novinár, novinky
  sl: novice, časopis, mediji, ?tisk, novinar, aktualno, časnik
  sv: nyheter, tidning, medier, ?press, dagstidning, journalist
  see: radio and television, social media

social media:
  bg: социални мрежи, социални медии, Фейсбук, Facebook, Инстаграм, TikTok
  cs: sociální sítě, sociální média, Facebook, Instagram, TikTok
  da: sociale medier, some, Facebook, Instagram, socialt netværk, Mastodon
  de: soziale Medien, Social Media, soziales Netzwerk, Facebook, Instagram, Mastodon
  el: μέσα κοινωνικής δικτύωσης, κοινωνικά δίκτυα, social media, Facebook, Instagram
  en: social media, social network, Facebook, Instagram, influencer
  es: redes sociales, red social, Facebook, Instagram, Twitter, influencer, ?redes
  et: sotsiaalmeedia, suhtlusvõrgustik, Facebook, Instagram, sotsiaalvõrgustik
  fi: sosiaalinen media, some, Facebook, Instagram, Mastodon, somekanavat
  fr: réseaux sociaux, réseau social, médias sociaux, Facebook, Instagram, Mastodon, influenceur
  ga: meáin shóisialta, líonra sóisialta, Facebook, Instagram
  hr: društvene mreže, društveni mediji, Facebook, Instagram, TikTok
  hu: közösségi média, közösségi háló, Facebook, Instagram, Mastodon, social media
  it: social media, social network, reti sociali, ?social, Facebook, Instagram, influencer
  lt: socialiniai tinklai, socialinė medija, Facebook, Instagram
  lv: sociālie tīkli, sociālie mediji, Facebook, Instagram, sociālais tīkls
  mt: midja soċjali, networks soċjali, social media, Facebook, Instagram
  nl: sociale media, sociaal netwerk, Facebook, Instagram, Mastodon, sociale netwerken
  pl: media społecznościowe, portal społecznościowy, Facebook, social media, Instagram, TikTok
  pt: redes sociais, rede social, Facebook, Instagram, influenciador, mídias sociais
  ro: rețele sociale, rețele de socializare, Facebook, Instagram, social media, TikTok
  sk: sociálne siete, sociálne médiá, Facebook, Instagram, TikTok
  sl: družbena omrežja, družbeni mediji, Facebook, Instagram, družabna omrežja, TikTok, socialna omrežja
  sv: sociala medier, socialt nätverk, Facebook, Instagram, Mastodon
  see: news

religion:
  bg: религия, църква, храм, манастир, църковен, литургия, вяра
  cs: náboženství, kostel, církev, klášter, farnost, mše, bohoslužba
  da: religion, kirke, sogn, kloster, gudstjeneste, moské, tro
  de: Religion, Kirche, Kloster, Glaubensgemeinschaft, Moschee, Gottesdienst, religiös
  el: θρησκεία, εκκλησία, ναός, μοναστήρι, εκκλησίες, μονή, θρησκευτικός
  en: religion, church, monastery, place of worship, religious, mosque, synagogue
  es: religión, iglesia, templo, lugar de culto, religioso, mezquita, parroquia
  et: religioon, kirik, usk, klooster, kogudus, usuline, jumalateenistus
  fi: uskonto, kirkko, seurakunta, luostari, moskeija, jumalanpalvelus, usko
  fr: religion, église, lieu de culte, monastère, religieux, mosquée, ?messe
  ga: reiligiún, eaglais, séipéal, mainistir, eaglaisí, aifreann, creideamh
  hr: religija, crkva, vjera, samostan, župa, vjerski, crkava
  hu: vallás, templom, egyház, kolostor, templomok, mise, istentisztelet
  it: religione, chiesa, luogo di culto, monastero, religioso, moschea, parrocchia
  lt: religija, bažnyčia, vienuolynas, parapija, pamaldos, tikėjimas
  lv: reliģija, baznīca, klosteris, draudze, dievkalpojums, ticība
  mt: reliġjon, knisja, kappella, monasteru, knejjes, parroċċa, quddies
  nl: religie, kerk, godsdienst, klooster, moskee, geloof, kerkdienst
  pl: religia, kościół, klasztor, parafia, kościelny, ksiądz, ?wiara, religijny
  pt: religião, igreja, local de culto, mosteiro, religioso, mesquita, missa
  ro: religie, biserică, lăcaș de cult, mănăstire, moschee, preot, mănăstiri
  sk: náboženstvo, kostol, cirkev, kláštor, farnosť, omša, bohoslužba
  sl: religija, cerkev, verska skupnost, samostan, cerkve, maša, župnija
  sv: religion, kyrka, trossamfund, kloster, moské, gudstjänst, tro
  see: monument, cultural heritage

castle:
  bg: замък, крепост, дворец, замъци, дворци
  cs: hrad, ?zámek, pevnost, ?zámky
  da: ?slot, ?borg, herregård, fæstning, slotsruin
  de: ?Burg, ?Schloss, Festung, Burgruine, Burgen, Schlösser
  el: κάστρο, φρούριο, παλάτι, φρούρια
  en: castle, palace, fortress, manor house, ?fort, stately home
  es: castillo, palacio, fortaleza, alcázar, alcázares
  et: linnus, ?loss, mõis, kindlus, lossid, mõisad, linnused
  fi: ?linna, kartano, linnoitus, linnan rauniot, linnoituksen
  fr: château, château fort, forteresse, palais
  ga: caisleán, pálás, ?dún, caisleáin, dúnta
  hr: dvorac, utvrda, palača, dvorci, tvrđava
  hu: kastély, vár, palota, erőd, várrom, erődök, várromok
  it: castello, palazzo storico, fortezza, ?rocca, castelli
  lt: ?pilis, ?dvaras, tvirtovė
  lv: ?pils, muiža, cietoksnis, pilsdrupas
  mt: kastell, palazz, fortizza, torri
  nl: kasteel, paleis, vesting, fort, burcht, paleizen, kastelen
  pl: ?zamek, pałac, twierdza, ?dwór, ?zamki, pałacyk
  pt: castelo, palácio, fortaleza
  ro: castel, palat, cetate, conac, castele
  sk: ?hrad, ?zámok, kaštieľ, pevnosť, ?zámky
  sl: ?grad, dvorec, trdnjava, gradovi, grajski, dvorca
  sv: ?slott, borg, herrgård, fästning, slottet, slottsruin
  see: monument, sights, cultural heritage

sights:
  bg: забележителност, туристически обект, атракция, какво да видя, разглеждане
  cs: pamětihodnost, turistický cíl, turistické atrakce, co vidět, výlety, atrakce
  da: seværdighed, turistattraktion, udflugt, udflugtsmål, attraktioner
  de: Sehenswürdigkeit, Ausflugsziel, Touristenattraktion, Ausflug
  el: αξιοθέατο, αξιοθέατα, τουριστικό αξιοθέατο, τι να δω
  en: sights, tourist attraction, landmark, places to visit, attractions, sightseeing, things to see
  es: lugar de interés, atracción turística, qué ver, lugares de interés, lugares turísticos, sitios para visitar, monumentos para visitar
  et: vaatamisväärsus, turismiobjekt, vaatamisväärsused, mida vaadata, turismiobjektid
  fi: nähtävyys, matkailukohde, nähtävyydet, nähtävää, retkikohde, käyntikohde, matkailukohteen
  fr: site touristique, attraction touristique, lieux à visiter, curiosités, lieux touristiques, incontournables
  ga: díol spéise, láthair turasóireachta, nithe le feiceáil, rudaí le déanamh
  hr: znamenitost, turistička atrakcija, što vidjeti, izlet, atrakcije
  hu: látnivaló, turisztikai attrakció, nevezetesség, kirándulás, kirándulóhely, kirándulni
  it: attrazione turistica, luogo di interesse, cosa vedere, attrazioni, luoghi da visitare, posti da vedere
  lt: lankytina vieta, lankytinos vietos, turistinis objektas, lankytini, įžymybės
  lv: apskates objekts, tūrisma objekts, apskates vietas, ko apskatīt, ievērojamas vietas
  mt: attrazzjoni turistika, post ta' interess, x'tara, attrazzjonijiet
  nl: bezienswaardigheid, toeristische attractie, bezienswaardigheden, attractie, uitje, dagje uit, uitstapje
  pl: atrakcja turystyczna, miejsca warte zobaczenia, atrakcje, co zobaczyć, zwiedzanie, zabytki do zwiedzania
  pt: atração turística, ponto turístico, locais a visitar, atrações turísticas, sítios para visitar, locais de interesse
  ro: atracție turistică, obiectiv turistic, locuri de vizitat
  sk: turistická atrakcia, pamätihodnosť, turistický cieľ, čo vidieť, výlet, atrakcie
  sl: znamenitost, turistična zanimivost, turistična atrakcija, kaj videti, izlet, atrakcije
  sv: sevärdhet, turistattraktion, besöksmål, utflyktsmål, utflykt, attraktioner
  see: tourism, monument, point of interest

tourism:
  bg: туризъм, турист, туристически, пътуване, пътувам, пътешествие
  cs: cestovní ruch, turismus, turista, cestování, turistický, cestovat, výlet do zahraničí
  da: turisme, turist, rejse, turistmål
  de: Tourismus, Fremdenverkehr, Tourist, verreisen
  el: τουρισμός, τουρίστας, τουριστικός
  en: tourism, tourist, visitor economy, ?travel, ?trips, ?holidays
  es: turismo, turista, turístico, viajar
  et: turism, turist, turistid, reisimine, turismindus, reisimise
  fi: matkailu, turismi, matkailija, turisti, matkustaa, matkustaminen, matkustamisen
  fr: tourisme, touriste, touristique, voyage, voyages, voyager
  ga: turasóireacht, turasóir, turasóirí, taisteal, Fáilte Ireland, turasóra
  hr: turizam, turist, turistički, putovanje, putovati, ljetovanje, odmor
  hu: turizmus, idegenforgalom, turista, utazás, utazni, turisztika, idegenforgalmi
  it: turismo, turista, turistico, viaggio
  lt: turizmas, turistas, turistinis
  lv: tūrisms, tūrists, ceļošana
  mt: turiżmu, turist, turistiku
  nl: toerisme, toerist, toeristisch, vakantiegangers
  pl: turystyka, turysta, turystyczny, turyści, podróż, urlop, wypoczynek
  pt: turismo, turista, turístico, viajar, ?viagem, ?viagens
  ro: turism, turist, turistic, călătorie
  sk: cestovný ruch, turizmus, turista, cestovanie, turistický, cestovať
  sl: turizem, turist, turistični, potovanje, potovati, dopust
  sv: turism, turist, besöksnäring, resa, turistnäring
  see: hotel, sights, overnight stays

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
  it: ufficio turistico, informazioni turistiche, pro loco, infopoint, IAT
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

hotel:
  bg: хотел, място за настаняване, ?хостел, стая, настаняване
  cs: hotel, ubytování, hostel, penzion, ubytovna, nocleh, pokoj
  da: hotel, overnatningssted, vandrerhjem, hotelværelse, bed and breakfast, kro, overnatning
  de: Hotel, Beherbergung, Unterkunft, Hostel, Übernachtung
  el: ξενοδοχείο, τουριστικό κατάλυμα, κατάλυμα, ξενώνας, διαμονή, ενοικιαζόμενα δωμάτια
  en: hotel, accommodation, hostel, guest house, place to stay, bed and breakfast, B&B
  es: hotel, alojamiento turístico, hostal, albergue juvenil, albergue, alojamiento hotelero
  et: hotell, majutus, majutusasutus, hostel, hotellid, majutuskoht, ööbimine
  fi: hotelli, majoitus, majoitusliike, hostelli, majoittua, hotellihuone, aamiaismajoitus
  fr: hôtel, hébergement touristique, auberge de jeunesse, chambre d'hôtes, auberges
  ga: óstán, lóistín, brú, óstáin, brúnna, leaba agus bricfeasta, óstlann
  hr: hotel, smještaj, hostel, sobe, pansion
  hu: szálloda, szálláshely, panzió, hotel, szállás, vendégház
  it: albergo, hotel, struttura ricettiva, ostello, bed and breakfast, B&B, pensione completa, alberghi, alberghiero
  lt: viešbutis, apgyvendinimas, svečių namai, viešbučiai, apartamentai, hostelis
  lv: viesnīca, naktsmītne, hostelis, viesu nams, nakšņošana, apartamenti
  mt: lukanda, akkomodazzjoni turistika, hostel, hotel, hotels, guest house
  nl: hotel, overnachtingsplaats, hostel, ?pension, bed and breakfast, ?accommodatie, logies
  pl: hotel, nocleg, obiekt noclegowy, pensjonat, hostel, ?pokój, zakwaterowanie
  pt: hotel, alojamento turístico, pousada de juventude, hotéis, hostel, ?pensão, pousada
  ro: hotel, cazare, structură de primire turistică, pensiune turistică, hoteluri, pensiuni, hostel
  sk: hotel, ubytovanie, ubytovacie zariadenie, penzión, ubytovňa, nocľah, izba
  sl: hotel, nastanitev, hostel, prenočišče, soba, nočitev, penzion
  sv: hotell, logi, vandrarhem, boendeanläggning, hotellrum, bed and breakfast
  see: tourism, holiday home, camping, overnight stays

holiday home:
  bg: къща за гости, ваканционно жилище, краткосрочен наем, вила под наем, Airbnb, апартамент за почивка
  cs: chata, chalupa, krátkodobý pronájem, rekreační objekt, Airbnb, apartmán
  da: sommerhus, feriehus, fritidshus, korttidsudlejning, leje sommerhus, ferielejlighed, Airbnb
  de: Ferienwohnung, Ferienhaus, Kurzzeitvermietung, Airbnb, Fewo
  el: εξοχική κατοικία, βραχυχρόνια μίσθωση, τουριστική κατοικία, Airbnb, εξοχικό, βίλα
  en: holiday home, holiday rental, short-term rental, second home, Airbnb, holiday cottage, vacation rental
  es: vivienda turística, apartamento turístico, casa rural, alquiler vacacional, Airbnb, piso turístico, vivienda vacacional
  et: puhkemaja, suvila, lühiajaline üür, Airbnb, suvemaja
  fi: loma-asunto, mökki, kesämökki, lyhytaikainen vuokraus, mökit, mökkivuokraus, Airbnb
  fr: meublé de tourisme, location saisonnière, ?gîte, résidence secondaire, ?gîtes, Airbnb, location de vacances
  ga: teach saoire, ligean gearrthéarmach, tithe saoire, Airbnb, féinfhreastal
  hr: kuća za odmor, apartman za najam, kratkoročni najam, apartman, vikendica, Airbnb, vila za odmor
  hu: nyaraló, üdülő, rövid távú lakáskiadás, apartmanok, Airbnb, hétvégi ház
  it: casa vacanze, affitto breve, locazione turistica, seconda casa, Airbnb
  lt: vasarnamis, sodyba, trumpalaikė nuoma, Airbnb
  lv: brīvdienu māja, vasarnīca, īstermiņa īre, Airbnb, viesu māja
  mt: dar tal-vaganzi, kiri għal żmien qasir, farmhouse, Airbnb, villa, djar tal-vaganzi
  nl: vakantiewoning, vakantiehuis, vakantieverhuur, tweede woning, vakantiehuizen, vakantiehuisje, Airbnb
  pl: dom letniskowy, domek letniskowy, najem krótkoterminowy, domki letniskowe, domek, Airbnb, apartament na wakacje, najem krótkotrwały, wynajem krótkoterminowy
  pt: alojamento local, casa de férias, arrendamento de curta duração, ?AL, Airbnb, turismo de aldeia, alojamento para férias
  ro: casă de vacanță, închiriere pe termen scurt, Airbnb, cabană de închiriat, cabane, regim hotelier
  sk: chata, chalupa, krátkodobý prenájom, Airbnb, apartmán
  sl: počitniška hiša, počitniško stanovanje, kratkoročni najem, apartma, apartmaji, vikend hiša, Airbnb
  sv: fritidshus, sommarstuga, korttidsuthyrning, stuga, sommarhus, hyra stuga, Airbnb
  see: hotel, tourism, rent

camping:
  bg: къмпинг, палатка, каравана, кемпер, къмпингуване
  cs: kemp, kempink, tábořiště, karavan, stan, stanování
  da: campingplads, camping, teltplads, campingpladser, telt, autocamper, campingvogn
  de: Campingplatz, Camping, Wohnmobilstellplatz, Zeltplatz, zelten, Wohnmobil, Campingplätze
  el: κατασκήνωση, κάμπινγκ, τροχόσπιτο, camping, αυτοκινούμενο
  en: campsite, camping, caravan site, motorhome, ?tent, camper van, caravan
  es: camping, autocaravana, zona de acampada, campings, acampar, caravana, tienda de campaña
  et: kämping, telkimisplats, haagissuvila, telkimine, telk, karavan, matkaauto
  fi: leirintäalue, leirintä, matkailuajoneuvo, teltta, asuntoauto, asuntovaunu
  fr: camping, aire de camping-car, terrain de camping, camping-car, camper, mobil-home, tente
  ga: campáil, láithreán campála, láithreán carbhán, puball, carbhán, campála
  hr: kamp, kampiranje, kamp kućica, šator, kampirati, autokamp, kamper
  hu: kemping, kempingezés, lakókocsi, sátor, sátorozás, lakóautó, sátrak
  it: campeggio, area sosta camper, camper, ?tenda, roulotte, area camper, campeggi
  lt: kempingas, stovyklavietė, kemperis, palapinė, kempervanas, stovyklaviečių
  lv: kempings, telšu vieta, kemperis, telts
  mt: ikkampjar, sit tal-ikkampjar, tinda, karavan, campsite
  nl: camping, kampeerterrein, camperplaats, kamperen, tent, camper
  pl: kemping, pole namiotowe, kamper, namiot, campingi, pole kempingowe, przyczepa kempingowa
  pt: parque de campismo, campismo, autocaravana, acampar, tenda, caravana
  ro: camping, rulotă, loc de campare, campinguri, cort, corturi, autorulotă
  sk: kemping, táborisko, karavan, stan, kempy, stanovanie
  sl: kamp, kampiranje, avtodom, šotor, kampirati, avtodomi, prikolica
  sv: campingplats, camping, ställplats, husvagn, campingplatser, tält, husbil
  see: hotel, tourism, hiking

overnight stays:
  bg: нощувки, пренощували лица
  cs: přenocování, počet přenocování, návštěvnost ubytovacích zařízení
  da: overnatninger, hotelovernatninger
  de: Übernachtungen, Gästeankünfte, Beherbergungsstatistik
  el: διανυκτερεύσεις, αφίξεις τουριστών, αφίξεις
  en: overnight stays, tourist arrivals, nights spent, occupancy rate
  es: pernoctaciones, viajeros alojados, ocupación hotelera, noches de hotel, pernoctación
  et: ööbimised, majutatud
  fi: yöpymiset, majoitustilasto
  fr: nuitées, arrivées touristiques, fréquentation hôtelière, taux d'occupation hôtelier
  ga: oícheanta fanachta, líon turasóirí
  hr: noćenja, dolasci turista
  hu: vendégéjszakák, vendégforgalom, vendégforgalmi
  it: presenze turistiche, arrivi turistici, pernottamenti, presenze alberghiere
  lt: nakvynės, apgyvendinti turistai
  lv: nakšņojumi, apkalpotie viesi
  mt: iljieli mqattgħin, wasliet ta' turisti
  nl: overnachtingen, toeristische overnachtingen, bezettingsgraad hotels
  pl: udzielone noclegi, korzystający z noclegów, obłożenie hoteli
  pt: dormidas, hóspedes, taxa de ocupação hoteleira, ocupação hoteleira
  ro: înnoptări, sosiri turiști, grad de ocupare hoteluri, înnoptare, sosiri în hoteluri
  sk: prenocovania, počet prenocovaní
  sl: prenočitve, prihodi turistov
  sv: övernattningar, gästnätter, beläggningsgrad
  see: tourism, hotel

travel agency:
  bg: туристическа агенция, туроператор, почивка, екскурзии, last minute, турагенция
  cs: cestovní kancelář, zájezd, dovolená, cestovka, CK, last minute, cestovek
  da: rejsebureau, pakkerejse, feriereise, charterrejse, bestille rejse, rejsearrangør
  de: Reisebüro, Reiseveranstalter, Urlaub, Reisebüros, Reisen buchen, Reise, Reisen
  el: ταξιδιωτικό γραφείο, οργανωμένο ταξίδι, διακοπές, ταξίδι, εκδρομή, πακέτο διακοπών
  en: travel agency, tour operator, package holiday, holiday trip, travel agent, holiday package, vacation
  es: agencia de viajes, viaje organizado, vacaciones, paquete vacacional, turoperador
  et: reisibüroo, pakettreis, puhkusereis, reis, reisid, puhkus, reisikorraldaja
  fi: matkatoimisto, valmismatka, lomamatka, matka, pakettimatka
  fr: agence de voyages, voyagiste, vacances, tour-opérateur, ?séjour
  ga: gníomhaireacht taistil, saoire, turas
  hr: putnička agencija, turistička agencija, paket aranžman, last minute, aranžman
  hu: utazási iroda, utazásszervező, nyaralás, last minute, üdülés
  it: agenzia di viaggi, tour operator, vacanza, pacchetti vacanze
  lt: kelionių agentūra, kelionių organizatorius, poilsinė kelionė, kelionė, atostogos
  lv: ceļojumu aģentūra, tūroperators, ceļojums, tūrisma aģentūra
  mt: aġenzija tal-ivvjaġġar, vaganza, travel agent, vjaġġ
  nl: reisbureau, touroperator, vakantiereis, ?reis, reisorganisatie, reis boeken, vakantie boeken
  pl: biuro podróży, organizator turystyki, wczasy, wycieczka, last minute, wycieczek
  pt: agência de viagens, operador turístico, férias, pacotes de férias, agência de viagem
  ro: agenție de turism, agenție de voiaj, vacanță, pachete turistice, ?sejur, bilete de odihnă
  sk: cestovná kancelária, cestovná agentúra, zájazd, dovolenka, cestovka, CK, last minute
  sl: potovalna agencija, turistična agencija, počitnice, last minute, izleti z agencijo
  sv: resebyrå, researrangör, paketresa, semester, resebyråer, boka resa, charter
  see: tourism, hotel

guided tour:
  bg: екскурзия с екскурзовод, екскурзовод, аудиогид, гид, обиколка, туристически гид, пешеходна обиколка
  cs: komentovaná prohlídka, průvodce, prohlídky města, prohlídka, komentovaných prohlídek, prohlídek
  da: guidet tur, rundvisning, turistguide, byvandring, guidede ture, omvisning
  de: Stadtführung, ?Führung, Reiseführer, Audioguide, Stadtrundgang, Stadtrundfahrt
  el: ξενάγηση, ξεναγός, περιήγηση σε πόλη
  en: guided tour, tour guide, sightseeing tour, audio guide, ?tours
  es: visita guiada, guía turístico, audioguía, free tour
  et: giidituur, giid, ekskursioon, giidid
  fi: opastettu kierros, opaskierros, matkaopas, opastus, kaupunkikierros, oppaat, ?opas
  fr: visite guidée, guide touristique, guide-conférencier, audioguide
  ga: turas treoraithe, treoraí turas, turais, treoraithe
  hr: turistički vodič, razgled s vodičem, vodič, razgled, obilazak grada
  hu: idegenvezetés, idegenvezető, városnézés, tárlatvezetés, városnéző túra, vezetett séta, séta
  it: visita guidata, guida turistica, audioguida, accompagnatore turistico
  lt: ekskursija, gidas, audiogidas
  lv: ekskursija, gids, audiogids
  mt: żjara ggwidata, gwida turistika, tours, gwidi turistiċi, tour
  nl: rondleiding, stadsgids, audiotour, stadswandeling, ?gidsen, ?gids
  pl: zwiedzanie z przewodnikiem, przewodnik turystyczny, audioprzewodnik, ?przewodnik, oprowadzanie, wycieczka z przewodnikiem, przewodnicy
  pt: visita guiada, guia turístico, audioguia, passeio guiado
  ro: tur ghidat, ghid turistic, audioghid, ghizi turistici, tururi ghidate, vizită ghidată
  sk: komentovaná prehliadka, turistický sprievodca, sprievodca, prehliadky mesta, prehliadka, komentovaných prehliadok, prehliadok
  sl: vodeni ogled, turistični vodnik, vodnik, vodiči, ogled mesta
  sv: guidad tur, guidad visning, turistguide, guide på stan, stadsvandring, visning
  see: sights, tourism

restaurant:
  bg: ресторант, заведение за хранене, кафене, механа, пицария, заведение, заведения
  cs: restaurace, kavárna, hospoda, pivnice, restaurační, pizzerie, kaváren
  da: restaurant, café, spisested, spise ude, værtshus, pizzeria
  de: Restaurant, Gaststätte, Café, Gastronomie, Gasthaus, Wirtshaus, essen gehen, Sternerestaurants
  el: εστιατόριο, ταβέρνα, καφετέρια, εστιατόρια, καφενείο, εστίαση, σουβλατζίδικο
  en: restaurant, café, ?pub, catering, ?bar, takeaway
  es: restaurante, cafetería, bar, hostelería, tapas, café bar, dónde comer
  et: restoran, kohvik, toitlustus, catering, toitlustaja, lõunapakkumine, lõunapakkumise
  fi: ravintola, kahvila, ruokapaikka, lounas, pizzeria, lounaan
  fr: restaurant, restauration, resto, brasserie restaurant, café restaurant
  ga: bialann, teach tábhairne, teach caifé, bialanna, teach itheacháin, bia amuigh
  hr: restoran, kafić, ugostiteljstvo, konoba, pizzeria, gostionica
  hu: étterem, kávézó, vendéglátás, vendéglő, éttermek, pizzéria, étkezde
  it: ristorante, bar, ristorazione, trattoria, pizzeria, caffetteria, trattorie, pubblici esercizi, somministrazione di alimenti e bevande, somministrazione alimenti, esercizi di somministrazione
  lt: restoranas, kavinė, maitinimo įstaiga, dienos pietūs, maitinimas, picerija
  lv: restorāns, kafejnīca, ēdināšanas uzņēmums, krodziņš, ēdināšana, picērija, pusdienas
  mt: ristorant, kafetterija, restaurant, take away, bar
  nl: restaurant, café, horeca, eetcafé, uit eten, eetgelegenheid, brasserie, horecazaken
  pl: restauracja, kawiarnia, gastronomia, jadłodajnia, bar, pizzeria, catering, gdzie zjeść, lokale gastronomiczne, bary mleczne, punkty gastronomiczne
  pt: restaurante, restauração, cafetaria, tasca, cafés e bares
  ro: restaurant, cafenea, alimentație publică, pizzerie, bistro
  sk: reštaurácia, kaviareň, pohostinstvo, krčma, pizzeria, kaviarne, bar
  sl: restavracija, kavarna, gostilna, gostinstvo, picerija, bar
  sv: restaurang, kafé, krog, uteservering, café, äta ute, pizzeria
  see: food, tourism

nightlife:
  bg: нощен живот, нощен клуб, бар, дискотека, клубове
  cs: noční život, noční klub, bar, diskotéka, kluby
  da: natteliv, natklub, diskotek, bar, pub, byen om aftenen
  de: Nachtleben, Diskothek, Nachtclub, Kneipe, Disco, ?Club, Nachtlokale
  el: νυχτερινή ζωή, νυχτερινό κέντρο, κλαμπ, μπαρ, μπουζούκια
  en: nightlife, night club, disco, nightclub, ?clubs
  es: vida nocturna, ocio nocturno, discoteca, pubs, salir de noche, salir de fiesta
  et: ööelu, ööklubi, diskoteek, baar, pubi, klubi
  fi: yöelämä, yökerho, disko, baari, pubi, bileet
  fr: vie nocturne, boîte de nuit, discothèque, bar, sortir le soir
  ga: saol na hoíche, club oíche, pub, tithe tábhairne
  hr: noćni život, noćni klub, diskoteka, ?klub, izlasci
  hu: éjszakai élet, szórakozóhely, diszkó, bár, buli, kocsma, klub
  it: vita notturna, movida, discoteca, locali notturni, ?pub, uscire la sera
  lt: naktinis gyvenimas, naktinis klubas, diskoteka, baras, pubas
  lv: naktsdzīve, naktsklubs, diskotēka, bārs, krogs
  mt: ħajja ta' billejl, diskoteka, nightclub, klabbs, Paceville, bars
  nl: nachtleven, nachtclub, discotheek, ?uitgaan, kroeg, ?bar, disco
  pl: życie nocne, klub nocny, dyskoteka, pub, impreza nocna, ?klub
  pt: vida noturna, discoteca, bar noturno, bares, sair à noite
  ro: viață de noapte, club de noapte, discotecă, ?cluburi, ?club, ?baruri, ?bar
  sk: nočný život, nočný klub, diskotéka, ?klub
  sl: nočno življenje, nočni klub, diskoteka, ?klub, zabava ponoči
  sv: nattliv, nattklubb, diskotek, uteliv, pub, disco
  see: restaurant, concert

sport:
  bg: спорт, спортен, спортист, спортувам, спортни
  cs: sport, sportovní, sportovec, sportovci, sportovat
  da: sport, idræt, idrætsgren, sportsgren, dyrke sport
  de: Sport, sportlich, Sportler, Sportart, Sportangebote
  el: αθλητισμός, αθλητικός, αθλητής, αθλήματα
  en: sport, sports, athlete, athletes, sportsperson
  es: deporte, deportivo, deportista
  et: sport, sportlane, spordiala, sportimine, treener, sportlased, spordi
  fi: urheilu, urheilija, urheilulaji, urheilla
  fr: sport, sportif, sportive
  ga: spórt, lúthchleas, spóirt, lúthchleasaí, CLG, GAA, lúthchlis
  hr: sport, sportski, sportaš, sportašica, baviti se sportom
  hu: sport, sportoló, sportolás, sportolni, sportágak
  it: sport, sportivo, attività sportiva, sportive
  lt: sportas, sportininkas, treneris
  lv: sports, sportists, sportot, treneris
  mt: sport, sportiv, sports, atleti
  nl: sport, sporter, ?bewegen, sportief, sportaanbod
  pl: sport, sportowy, sportowiec, sportowcy
  pt: desporto, desportivo, desportista, esporte
  ro: sport, sportiv, sporturi
  sk: šport, športový, športovec, športovci, športovať
  sl: šport, športni, športnik, športen, športati
  sv: idrott, sport, idrottare
  see: sports facility, football, sports club

sports facility:
  bg: спортно съоръжение, стадион, спортна зала, игрище, физкултурен салон, спортна площадка
  cs: sportoviště, stadion, sportovní hala, hřiště, hala, tělocvična, tělocvičen
  da: idrætsanlæg, stadion, idrætshal, sportshal, sportsplads, idrætsfaciliteter, gymnastiksal
  de: Sportanlage, Sportplatz, Sporthalle, Stadion, Sportstätte, Turnhalle, Stadien
  el: αθλητική εγκατάσταση, γήπεδο, στάδιο, γυμναστήριο, γυμναστήρια, στάδια
  en: sports facility, stadium, sports hall, sports ground, sports centre, leisure centre, sports field
  es: instalación deportiva, polideportivo, estadio, pabellón deportivo, instalaciones deportivas, pista deportiva, campo de fútbol
  et: spordirajatis, staadion, spordihall, spordikeskus, võimla, spordisaal, spordirajatised
  fi: liikuntapaikka, urheilukenttä, liikuntahalli, stadion, urheilupaikka, liikuntasali, urheiluhalli
  fr: équipement sportif, ?stade, gymnase, terrain de sport
  ga: áis spóirt, staidiam, halla spóirt, páirc imeartha, páirceanna imeartha, hallaí spóirt, staidiamaí
  hr: sportski objekt, stadion, sportska dvorana, sportsko igralište, igralište sportsko, dvorana
  hu: sportlétesítmény, stadion, sportcsarnok, sportpálya, tornaterem, stadionok, sportcsarnokok
  it: impianto sportivo, ?stadio, palestra, palazzetto dello sport, campo sportivo, impianti sportivi
  lt: sporto bazė, stadionas, sporto salė, sporto aikštynas, arena
  lv: sporta bāze, stadions, sporta halle, sporta laukums, sporta zāle, arēna
  mt: faċilità sportiva, stadium, grawnd, faċilitajiet sportivi, pitch, grawnds, kumpless sportiv
  nl: sportaccommodatie, sporthal, sportveld, stadion, sporthallen, gymzaal, sportzaal, sportterrein, sportinfrastructuur, sportvoorziening, sportlocatie, sportcentrum
  pl: obiekt sportowy, stadion, hala sportowa, boisko, boisko szkolne, orlik
  pt: instalação desportiva, estádio, pavilhão desportivo, campo desportivo, pavilhões desportivos, pavilhão, campo de futebol
  ro: bază sportivă, stadion, sală de sport, teren de sport, stadioane, terenuri de sport, sală polivalentă
  sk: športovisko, štadión, športová hala, ihrisko, ?hala, telocvičňa
  sl: športni objekt, stadion, športna dvorana, športno igrišče, igrišče, telovadnica, dvorana
  sv: idrottsanläggning, idrottsplats, sporthall, arena, idrottsplatser, gymnastiksal, fotbollsplan
  see: sport, swimming pool

sports club:
  bg: спортен клуб, спортно дружество, спортни клубове, отбор
  cs: sportovní klub, tělovýchovná jednota, oddíl, TJ, Sokol
  da: idrætsforening, sportsklub, sportsforening
  de: Sportverein, Turnverein
  el: αθλητικός σύλλογος, αθλητικό σωματείο, αθλητική ομάδα
  en: sports club, sports association, football club
  es: club deportivo, asociación deportiva, federación deportiva
  et: spordiklubi, spordiselts, trenn, spordiseltsi
  fi: urheiluseura, liikuntaseura
  fr: club sportif, association sportive, licence sportive, clubs de sport
  ga: club spóirt, cumann spóirt, clubanna, club CLG
  hr: sportski klub, sportska udruga, sportska društva, klubovi sportski
  hu: sportegyesület, sportklub, sportegyesületek, sportkör, sportkörök
  it: società sportiva, associazione sportiva, circolo sportivo, società sportive, ASD, polisportiva
  lt: sporto klubas, sporto organizacija, būrelis sporto, sporto mokykla
  lv: sporta klubs, sporta biedrība, sporta skola
  mt: klabb sportiv, għaqda sportiva, klabbs sportivi, nursery tal-futbol, tim sportiv
  nl: sportvereniging, sportclub
  pl: klub sportowy, stowarzyszenie sportowe, ?drużyna
  pt: clube desportivo, associação desportiva, clube de futebol, clubes
  ro: club sportiv, asociație sportivă, cluburi sportive, CSM, asociații sportive
  sk: športový klub, športový zväz, športové kluby, oddiel
  sl: športni klub, športno društvo, klubi športni
  sv: idrottsförening, idrottsklubb, sportklubb
  see: sport, association

football:
  bg: футбол, футболен мач, футболен, футболист, мач, футболни
  cs: fotbal, fotbalový, fotbalista, kopaná, fotbalový zápas
  da: fodbold, fodboldkamp, fodboldbane, fodboldklub, Superliga, fodboldhold
  de: Fußball, Fußballverein, Bundesliga, Fußballplatz, Fußballspiel
  el: ποδόσφαιρο, ποδοσφαιρικός αγώνας, Super League, μπάλα
  en: football, soccer, football match
  es: futbol, partido de fútbol
  et: jalgpall, jalgpalliklubi, jalgpalli
  fi: jalkapallo, futis, jalkapallokenttä, jalkapalloseura, Veikkausliiga
  fr: football, match de football, ?foot, match de foot, Ligue 1
  ga: sacar, peil, peileadóir, peileadóirí, peileadóra
  hr: nogomet, nogometna utakmica, nogometni, nogometaš, utakmice
  hu: labdarúgás, futball, foci, focipálya, focicsapat, focimeccs, labdarúgó
  it: calcio, partita di calcio, calciatore, campo da calcio
  lt: futbolas, futbolininkas
  lv: futbols, futbolists
  mt: futbol, logħba futbol, football, plejer
  nl: voetbal, voetbalwedstrijd, voetballen, voetbalclub, Eredivisie, voetbalveld
  pl: piłka nożna, mecz piłkarski, futbol, piłkarz, mecz, piłkarski, piłek nożnych
  pt: futebol, jogo de futebol, Liga Portugal, Benfica
  ro: fotbal, meci de fotbal, Superliga, meciuri de fotbal, fotbalist, meci
  sk: futbal, futbalový zápas, futbalista, futbalový, futbalové zápasy
  sl: nogomet, nogometna tekma, nogometni, nogometaš, tekme
  sv: fotboll, fotbollsmatch, fotbollslag, Allsvenskan, fotbollsklubb
  see: sport, sports results

sports results:
  bg: спортни резултати, състезание, първенство, олимпийски игри, олимпиада, лига, турнир
  cs: sportovní výsledky, ?závod, turnaj, olympijské hry, výsledky zápasů, olympiáda, mistrovství
  da: sportsresultater, turnering, mesterskab, olympiske lege, stævne, kampresultater
  de: Sportergebnisse, Wettkampf, Turnier, Olympische Spiele, Olympia, Spielergebnisse
  el: αθλητικά αποτελέσματα, πρωτάθλημα, τουρνουά, ολυμπιακοί αγώνες, αγώνες, αποτελέσματα αγώνων, ολυμπιάδα
  en: sports results, championship, tournament, olympic games, match results, Olympics
  es: resultados deportivos, campeonato, torneo, juegos olímpicos, olimpiadas, resultados de partidos
  et: sporditulemused, võistlus, meistrivõistlused, olümpiamängud, võistlused, olümpia
  fi: urheilutulokset, kilpailut, mestaruuskilpailut, olympialaiset, ottelu, turnaus, olympialaisten tulokset
  fr: résultats sportifs, championnat, tournoi, jeux olympiques, JO 2024, tournois, ?scores
  ga: torthaí spóirt, craobhchomórtas, comórtas spóirt, cluichí oilimpeacha, cluichí, corn
  hr: sportski rezultati, prvenstvo, turnir, olimpijske igre, liga, olimpijada
  hu: sporteredmények, bajnokság, sportverseny, olimpiai játékok, ?verseny, meccs, ?eredmények
  it: risultati sportivi, campionato, torneo, giochi olimpici, campionati, olimpiadi, risultati partite
  lt: sporto rezultatai, čempionatas, varžybos, olimpinės žaidynės, turnyras, olimpiada
  lv: sporta rezultāti, čempionāts, sacensības, olimpiskās spēles, turnīrs, olimpiāde
  mt: riżultati sportivi, kampjonat, tournament, logħob olimpiku, kompetizzjoni
  nl: sportuitslagen, kampioenschap, toernooi, olympische spelen, ?wedstrijd, ?uitslagen, Olympisch
  pl: wyniki sportowe, mistrzostwa, turniej, igrzyska olimpijskie, turnieju, liga, olimpiada
  pt: resultados desportivos, campeonato, torneio, jogos olímpicos, olimpíadas, resultados dos jogos
  ro: rezultate sportive, campionat, turneu sportiv, jocuri olimpice, olimpiadă, scoruri, rezultate meciuri
  sk: športové výsledky, majstrovstvá, turnaj, olympijské hry, olympiáda, liga, preteky
  sl: športni rezultati, prvenstvo, turnir, olimpijske igre, liga, olimpijada, turnirji
  sv: sportresultat, mästerskap, turnering, olympiska spelen, tävling, OS, matchresultat
  see: sport, football

swimming pool:
  bg: плувен басейн, басейн, плуване, плувам, аквапарк, уроци по плуване
  cs: bazén, koupaliště, plavání, aquapark, plavat, krytý bazén
  da: svømmehal, svømmebad, svømning, svømme, friluftsbad, svømmeundervisning
  de: Schwimmbad, Freibad, Hallenbad, Schwimmen, Schwimmbäder, Bäder, Schwimmhalle, Badegäste
  el: πισίνα, κολυμβητήριο, κολύμβηση, κολυμβητήρια, κολυμπάω
  en: swimming pool, swimming, lido, ?pools, swimming lessons
  es: piscina, natación, piscina municipal, nadar, clases de natación
  et: ujula, bassein, ujumine, ujumistrenn, ujuma, ujumise
  fi: uimahalli, uima-allas, maauimala, uinti, uida, uimakoulu, uima-altaat
  fr: piscine, natation, centre aquatique, nager, horaires piscine
  ga: linn snámha, snámh, linnte snámha, ceachtanna snámha
  hr: bazen, plivanje, plivati, škola plivanja, vodeni park
  hu: uszoda, strandfürdő, úszás, úszni, medence, strandok, úszásoktatás
  it: piscina, nuoto, piscina comunale, corso di nuoto
  lt: baseinas, plaukimas, plaukti
  lv: peldbaseins, baseins, peldēšana, peldēt, peldētapmācība
  mt: pixxina, għawm, għawwiem
  nl: zwembad, zwemmen, zwemles, binnenbad, buitenbad
  pl: basen, pływalnia, pływanie, pływać, aquapark, nauka pływania
  pt: piscina, natação, piscina municipal, nadar, aulas de natação
  ro: piscină, bazin de înot, înot, ștrand, ștranduri, cursuri de înot
  sk: plaváreň, kúpalisko, bazén, plávanie, plávať, aquapark, krytá plaváreň
  sl: bazen, kopališče, plavanje, plavati, pokriti bazen, vodni park
  sv: simhall, badhus, utomhusbad, simning, simma, simbassäng, simskola
  see: bathing place, sports facility

bathing place:
  bg: плаж, морски плаж, къпане, къпя се, плажен, плажни
  cs: pláž, přírodní koupaliště, koupání, koupat se, koupací místa
  da: strand, badestrand, badested, havnebad, bade
  de: Badestelle, Badesee, Strand, ?Baden, Baden gehen, Strände
  el: παραλία, ακτή κολύμβησης, πλαζ, παραλίες, πλαζ παραλία, μπάνιο στη θάλασσα
  en: beach, bathing site, bathing place, wild swimming
  es: playa, zona de baño, piscinas naturales, bañarse
  et: supelrand, rand, supluskoht, supelrannad, supluskohti
  fi: uimaranta, uimapaikka, ranta, biitsi
  fr: plage, baignade, site de baignade, se baigner, lieu de baignade
  ga: trá, láthair snámha, tránna, cladaigh
  hr: plaža, kupalište, kupanje, kupati se
  hu: strand, fürdőhely, természetes fürdőhely, fürdeni, szabadstrand, strandolás, szabadstrandok
  it: spiaggia, stabilimento balneare, balneazione, fare il bagno, lido, lidi, spiagge
  lt: paplūdimys, maudykla, maudymosi vieta
  lv: pludmale, peldvieta
  mt: bajja, xtajta tal-għawm, beach, xatt il-baħar
  nl: strand, zwemplek, zwemlocatie, recreatieplas
  pl: plaża, kąpielisko, kąpać się, jezioro do kąpieli
  pt: praia, zona balnear, praia fluvial, praias fluviais, onde tomar banho
  ro: plajă, zonă de îmbăiere, scăldat
  sk: pláž, prírodné kúpalisko, kúpanie, kúpať sa
  sl: plaža, naravno kopališče, kopalna voda, kopanje, kopati se
  sv: badplats, strand, havsbad, badplatser, badsjö, bada
  see: swimming pool, bathing water, coast

hiking:
  bg: пешеходен туризъм, туристическа пътека, планинска пътека, поход, екопътека, разходка, планинарство
  cs: turistická trasa, pěší turistika, turistická stezka, turistika, túra, pochod, procházka
  da: vandrerute, vandring, vandresti, vandre, vandreture, gåtur
  de: Wandern, Wanderweg, Wanderroute, Spazierweg, Spazierwege
  el: πεζοπορία, μονοπάτι, πεζοπορική διαδρομή
  en: hiking, hiking trail, footpath, walking route, ?walking, ?trails
  es: senderismo, sendero, ruta de senderismo, excursión, caminata, trekking, rutas a pie, senderos
  et: matkarada, matkamine, loodusrada, matk, matkarajad, RMK rajad, matkamise
  fi: retkeily, vaellusreitti, luontopolku, patikointi, retkeillä, vaeltaa, vaellus
  fr: randonnée, sentier de randonnée, itinéraire de randonnée, rando, sentiers, randonneur, balade
  ga: siúlóid, cosán siúil, cnocadóireacht, siúlóidí, slí siúlóide, cosáin siúil
  hr: planinarenje, planinarska staza, pješačka staza, planinar, izlet u prirodu, planinarski, šetnja
  hu: túrázás, túraútvonal, turistaút, tanösvény, túra, túrázni, túrák
  it: escursionismo, sentiero, percorso escursionistico, trekking, camminata, passeggiata, sentieri, rete escursionistica
  lt: pėsčiųjų takas, žygiai pėsčiomis, pažintinis takas, žygiai
  lv: pārgājiens, dabas taka, pārgājienu maršruts, takas
  mt: mixi fil-kampanja, mogħdija tal-mixi, mixjiet, hiking, passiġġata
  nl: wandelen, wandelroute, wandelpad, wandelaar, wandeltocht, wandelnetwerk, wandelknooppunt, wandeling
  pl: szlak turystyczny, szlak pieszy, turystyka piesza, szlak, wędrówka, chodzenie po górach, spacer
  pt: caminhada, percurso pedestre, trilho, passadiços, pedestrianismo
  ro: drumeție, traseu turistic, potecă marcată, trasee turistice, trasee montane, drumeție montană, potecă
  sk: turistika, turistický chodník, turistická trasa, túra, prechádzka, prechádzok
  sl: pohodništvo, pohodniška pot, planinska pot, pohodi, planinstvo, izlet v hribe, sprehod
  sv: vandring, vandringsled, vandringsleder, vandra, vandringsstig, promenad
  see: tourism, cycle path, mountain

winter sports:
  bg: зимни спортове, ски, ски писта, сноуборд, кънки, пързалка, ски курорт
  cs: zimní sporty, lyžování, sjezdovka, kluziště, lyže, lyžovat, brusle
  da: vintersport, skiløb, skøjtebane, stå på ski, skøjter, kælkebakke
  de: Wintersport, Skifahren, Skipiste, Eisbahn, Ski, Skigebiet, Schlittschuhlaufen
  el: χειμερινά σπορ, σκι, χιονοδρομικό κέντρο, χιονοδρομικό
  en: winter sports, skiing, ski slope, ice rink, ski resort, snowboarding, ice skating
  es: deportes de invierno, esquí, estación de esquí, pista de hielo, pistas de esquí, snowboard
  et: talisport, suusatamine, suusarada, liuväli, suusk, suusarajad, uisutamine
  fi: talviurheilu, hiihto, latu, luistelukenttä, hiihtää, ladut, laskettelu
  fr: sports d'hiver, ski, station de ski, patinoire, raquettes
  ga: spóirt gheimhridh, sciáil, rinc oighir, scátáil, clárscátáil sneachta, sciála, scátála
  hr: zimski sportovi, skijanje, skijaška staza, klizalište, skije, skijati, klizanje
  hu: téli sportok, síelés, sípálya, korcsolyapálya, síelni, korcsolya, korcsolyázás
  it: sport invernali, sci, pista da sci, pista di pattinaggio, sciare, sci di fondo, impianti sciistici
  lt: žiemos sportas, slidinėjimas, slidinėjimo trasa, čiuožykla, slidės, ledo arena, snieglentė
  lv: ziemas sports, slēpošana, slēpošanas trase, slidotava, slēpes, snovbords, slidošana
  mt: sport tax-xitwa, skijar
  nl: wintersport, skiën, skipiste, ijsbaan, schaatsen, ski, skigebied
  pl: sporty zimowe, narciarstwo, stok narciarski, lodowisko, narty, łyżwy, snowboard
  pt: desportos de inverno, esqui, estância de esqui, pista de gelo, esquiar, Serra da Estrela, patinagem no gelo
  ro: sporturi de iarnă, schi, pârtie de schi, patinoar, schiez, pârtii, schiuri
  sk: zimné športy, lyžovanie, zjazdovka, klzisko, lyže, lyžovať, korčule
  sl: zimski športi, smučanje, smučišče, drsališče, smuči, smučati, drsanje
  sv: vintersport, skidåkning, skidspår, isbana, skidor, åka skidor, skidbacke
  see: sport, mountain

gym:
  bg: фитнес зала, фитнес на открито, фитнес център, фитнеси, тренировка
  cs: posilovna, venkovní posilovna, fitness centrum, fitko, fitness, trénink, posiloven
  da: fitnesscenter, motionscenter, udendørs fitness, fitness, fitnesscentre, træningscenter, motionscentre
  de: Fitnessstudio, Trimm-dich-Pfad, Fitnesscenter, Fitnessstudios, Muckibude
  el: φυσική κατάσταση, υπαίθριο γυμναστήριο, γυμναστήριο fitness, fitness
  en: gym, outdoor gym, fitness studio, personal trainer, crossfit
  es: ?gimnasio, circuito biosaludable, fitness, crossfit, entrenador personal
  et: jõusaal, välijõusaal, fitness, fitnessklubi, jõusaalid, treeningsaal, välijõusaali
  fi: kuntosali, ulkokuntosali, ?sali, fitness, punttisali
  fr: salle de sport, parcours de santé, fitness, musculation
  ga: giomnáisiam, ionad aclaíochta, giomnáisiaim, spórtlann, spórtlainne, spórtlanna
  hr: teretana, vanjska teretana, fitness, trening, fitnes
  hu: edzőterem, szabadtéri fitneszpark, konditerem, fitneszterem, konditermek, fitnesz, kondi
  it: centro fitness, percorso vita, fitness, crossfit, allenamento, palestra fitness
  lt: treniruoklių salė, lauko treniruokliai, gym, fitnesas, treniruokliai
  lv: trenažieru zāle, āra trenažieri, fitness, trenažieri
  mt: ġinnasju, gym, fitness, gyms, personal trainer
  nl: sportschool, beweegtuin, fitnesscentrum, fitnesszaal, fitnesscentra
  pl: siłownia, siłownia plenerowa, klub fitness, fitness, ?trening, trener personalny
  pt: ginásio, academia de fitness, fitness, crossfit, personal trainer, ?academia
  ro: sală de fitness, fitness, sală de forță, antrenor personal
  sk: posilňovňa, vonkajšia posilňovňa, fitnescentrum, fitko, fitness, tréning
  sl: fitnes center, zunanji fitnes, fitnes, trening, telovadnica za fitnes
  sv: gym, utegym, styrketräning, fitness, träningslokal, gymkort
  see: sport, health

leisure:
  bg: свободно време, отдих, развлечения, хоби, забавление, развлекателен, развлекателни
  cs: volný čas, rekreace, zábava, volnočasový, koníčky, koníček, zábavní
  da: fritid, fritidsaktiviteter, rekreation, hobby, fritidstilbud, underholdning
  de: Freizeit, Erholung, Freizeitangebot, Unterhaltung, Hobby, Freizeitaktivitäten
  el: ελεύθερος χρόνος, αναψυχή, ψυχαγωγία, διασκέδαση, χόμπι
  en: leisure, recreation, entertainment, ?hobby, free time, leisure activities
  es: ocio, tiempo libre, recreación, entretenimiento, planes de ocio, recreativo, hobby
  et: vaba aeg, huvitegevus, puhkus ja meelelahutus, vaba aja veetmine, meelelahutus, huviring
  fi: vapaa-aika, virkistys, viihde, harrastus, harrastukset, harrastaa, vapaa-ajan toiminta
  fr: loisirs, temps libre, divertissement, ?activités, activités de loisirs, passe-temps, loisir
  ga: fóillíocht, caitheamh aimsire, siamsaíocht, spraoi, fóillíochta, siamsaíochta
  hr: slobodno vrijeme, rekreacija, zabava, hobi, razonoda, opuštanje
  hu: szabadidő, kikapcsolódás, szórakozás, ?hobbi, szabadidős program, szórakozni
  it: tempo libero, svago, intrattenimento, hobby, divertimento, attività ricreative
  lt: laisvalaikis, pramogos, rekreacija, poilsis, pomėgiai, hobis
  lv: brīvais laiks, atpūta, izklaide, hobijs, pulciņi, izklaižu
  mt: ħin liberu, rikreazzjoni, divertiment, passatemp, hobbies
  nl: vrije tijd, recreatie, vermaak, hobby, vrijetijdsbesteding, ontspanning, vrijetijd
  pl: czas wolny, rekreacja, rozrywka, rekreacyjny, hobby, zabawa, relaks
  pt: lazer, tempos livres, entretenimento, passatempo, diversão, atividades de lazer
  ro: timp liber, agrement, divertisment, hobby, distracție, activități recreative, ?relaxare
  sk: voľný čas, rekreácia, zábava, koníčky, koníček, zábavný, rekreácií
  sl: prosti čas, rekreacija, razvedrilo, hobi, zabava, sprostitev, sprostitve
  sv: fritid, friluftsliv, rekreation, nöje, hobby, fritidsaktiviteter, fritidsintresse
  see: sport, event, playground

game:
  bg: видеоигра, компютърна игра, настолна игра, игри, геймър
  cs: počítačová hra, videohra, desková hra, hry, hra, počítačové hry, deskové hry
  da: computerspil, videospil, brætspil, spil, gaming
  de: Videospiel, Computerspiel, Gaming, Brettspiel, Spiele, Game
  el: βιντεοπαιχνίδι, ηλεκτρονικό παιχνίδι, επιτραπέζιο παιχνίδι, gaming, επιτραπέζια, παιχνίδι υπολογιστή
  en: video game, computer game, ?gaming, board game
  es: videojuego, juego de mesa, ?juegos, gaming
  et: videomäng, arvutimäng, lauamäng, mängud, gaming
  fi: videopeli, tietokonepeli, lautapeli, peli, pelata, pelaaminen, pelaamisen
  fr: jeu vidéo, jeux vidéo, jeu de société, jeux de société, ?jeu, jeux, gaming
  ga: cluiche físeáin, cluiche ríomhaire, cluiche boird, cluichí ríomhaire, cluichí boird, cluichí físe
  hr: videoigra, računalna igra, društvena igra, igra, igrice, igara
  hu: videojáték, számítógépes játék, társasjáték, ?játék, ?játékok, gaming, társasjátékok
  it: videogioco, videogiochi, gioco da tavolo, ?giochi, gaming
  lt: vaizdo žaidimas, kompiuterinis žaidimas, stalo žaidimas, žaidimai
  lv: videospēle, datorspēle, galda spēle, spēles
  mt: logħba tal-kompjuter, video game, logħob, logħba, gaming, board games
  nl: videogame, computerspel, bordspel, games, gamen, spelletjes, ?spel
  pl: gra komputerowa, gra wideo, gra planszowa, gry, gra, gry komputerowe, gry wideo
  pt: videojogo, jogo de computador, jogo de tabuleiro, ?jogos, gaming, videogame
  ro: joc video, joc pe calculator, joc de societate, ?jocuri, ?joc, jocuri de societate, jocuri video
  sk: počítačová hra, videohra, spoločenská hra, hry, hra, počítačové hry, počítačových hier
  sl: videoigra, računalniška igra, namizna igra, igra, gaming, videoiger, iger
  sv: datorspel, tv-spel, brädspel, dataspel, spel, spela spel, gaming
  see: leisure

gambling:
  bg: хазарт, казино, лотария, залози, тото, залагания, букмейкър
  cs: hazard, hazardní hry, loterie, kasino, sázky, sázení, Sportka
  da: hasardspil, pengespil, lotteri, kasino, odds, Lotto, betting
  de: Glücksspiel, Lotterie, Spielbank, Sportwetten, Lotto, Casino, Wetten
  el: τυχερά παιχνίδια, λαχείο, καζίνο, τζόκερ, στοίχημα, ΟΠΑΠ
  en: gambling, lottery, betting, casino, lotto, sports betting
  es: juego de azar, apuestas, lotería, casino, casas de apuestas, quiniela, bingo
  et: hasartmäng, loterii, kasiino, loto, lotopilet, kihlvedu, lotopileti
  fi: rahapelit, uhkapeli, lotto, Veikkaus, vedonlyönti, kasino, raaputusarpa
  fr: jeux d'argent, loterie, paris sportifs, casino, loto, pari sportif, casinos
  ga: cearrbhachas, crannchur, geallghlacadóireacht, lató, geall, cearrbhachais
  hr: igre na sreću, kockanje, lutrija, kladionica, casino, loto, klađenje
  hu: szerencsejáték, lottó, kaszinó, sportfogadás, fogadás, Tippmix, nyerőgép
  it: gioco d'azzardo, lotteria, scommesse, casinò, gratta e vinci, slot machine
  lt: azartiniai lošimai, loterija, kazino, lažybos, totalizatorius
  lv: azartspēles, loterija, kazino, Latloto, derības, totalizators
  mt: logħob tal-azzard, lotterija, każinò, lottu, iGaming, kasinò
  nl: kansspelen, gokken, loterij, casino, gokkast, Staatsloterij, weddenschap
  pl: hazard, gry losowe, loteria, kasyno, lotto, bukmacher, zakłady bukmacherskie
  pt: jogos de azar, apostas, lotaria, casino, euromilhões, raspadinha, cassino
  ro: jocuri de noroc, loterie, pariuri, cazinou, pariu, loto, cazinouri
  sk: hazardné hry, lotéria, stávky, kasíno, hazard, tipovanie, Tipos
  sl: igre na srečo, loterija, stave, igralnica, casino, loto, športne stave, kazino
  sv: spel om pengar, lotteri, vadslagning, kasino, odds, Lotto, betting
  see: leisure, addiction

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
  see: festival, concert, conference

festival:
  bg: фестивал, празненство, карнавал, събор, празник на града
  cs: festival, slavnost, karneval
  da: festival, byfest, karneval, musikfestival, fest
  de: Festival, Volksfest, Stadtfest, Karneval, Fasching, ?Fest, Kirmes
  el: φεστιβάλ, πανηγύρι, καρναβάλι, φεστιβάλ μουσικής, γιορτή, απόκριες
  en: festival, carnival, funfair, ?fair, fete
  es: festival, fiesta popular, ?feria, carnaval, ?fiestas, fiestas populares, verbena, fallas
  et: festival, linnapäevad, karneval, festivalid, pidustus, pidu, laulupeod
  fi: festivaali, kaupunkijuhla, karnevaali, festarit, juhlat
  fr: festival, fête foraine, carnaval, fête populaire, fêtes, kermesse
  ga: féile, carnabhal, aonach, féilte, Oireachtas na Samhna, fleá
  hr: festival, karneval, pučka fešta, fešta, fašnik, fašnici
  hu: fesztivál, falunap, karnevál, fesztiválok, búcsú, ünnepség, karneválok
  it: festival, sagra, festa popolare, carnevale, ?festa, feste popolari
  lt: festivalis, ?šventė, karnavalas, miesto šventė, Užgavėnės, ?švenčių, miesto švenčių
  lv: festivāls, svētki, karnevāls, Jāņi
  mt: festival, ?festa, karnival, festa tar-raħal, festi tal-irħula
  nl: festival, kermis, carnaval, braderie, feest, volksfeest
  pl: festiwal, festyn, karnawał, dożynki, dożynek
  pt: festival, festas populares, romaria, carnaval, festivais, ?festas, santos populares
  ro: festival, carnaval, serbare, festivaluri, zilele orașului, bâlci, sărbători populare
  sk: festival, slávnosti, karneval, hody, jarmok
  sl: festival, karneval, ljudska veselica, veselica, pust
  sv: festival, karneval, nöjesfält, stadsfest, fest, marknadsdagar
  see: event, concert

conference:
  bg: конференция, панаир, конгресен център, конгрес, изложение, симпозиум, изложения
  cs: konference, kongres, konferenční, sjezd, veletrh
  da: konference, kongres, ?messe, kongresser, symposium
  de: Konferenz, Kongress, ?Messe, Tagung
  el: συνέδριο, διάσκεψη, εμπορική έκθεση, συνέδρια, ημερίδα, εκθεσιακό κέντρο
  en: conference, congress, trade fair, convention centre, exhibition centre, trade show
  es: conferencia, congreso, feria de muestras, palacio de congresos, ferias y congresos, simposio, ?jornadas
  et: konverents, kongress, ?mess, konverentsid, messid, näitusemess
  fi: konferenssi, kongressi, messut
  fr: conférence, congrès, salon professionnel, foire, congrès professionnels
  ga: comhdháil, comhdhálacha, aonach trádála, comhdhála
  hr: konferencija, kongres, ?sajam, simpozij
  hu: konferencia, kongresszus, szakvásár, konferenciák, szimpózium, szimpóziumok
  it: conferenza, congresso, ?fiera, convegno
  lt: konferencija, kongresas, verslo mugė
  lv: konference, kongress, forums
  mt: konferenza, kungress, fiera
  nl: conferentie, vakbeurs, congres, congressen, symposium, vakbeurzen, conferenties
  pl: konferencja, kongres, ?targi, ?zjazd, sympozjum, sympozja
  pt: conferência, congresso, feira comercial, feiras profissionais, colóquio
  ro: conferință, congres, târg comercial, congrese, târguri comerciale, simpozion
  sk: konferencia, kongres, veľtrh, konferenčný, zjazd, konferencií
  sl: konferenca, kongres, poslovni sejem, konferenčni
  sv: konferens, kongress, ?mässa, konferenser, symposium
  see: event, meeting room

meeting room:
  bg: зала за събрания, зала под наем, конферентна зала, зала, наем на зала
  cs: zasedací místnost, pronájem sálu, společenský sál, sál, zasedačka, pronájem prostor, zasedaček
  da: mødelokale, lokaleudlejning, selskabslokale, leje lokale, festlokale, konferencelokale
  de: Besprechungsraum, Veranstaltungsraum, Raumvermietung, Saal, Raum mieten, Seminarraum, Konferenzraum
  el: αίθουσα συσκέψεων, αίθουσα εκδηλώσεων, αίθουσα, ενοικίαση αίθουσας, συνεδριακή αίθουσα
  en: meeting room, venue, room hire, community hall, hire a room, function room, event venue
  es: sala de reuniones, alquiler de salas, espacio para eventos, salón de actos, sala para eventos
  et: koosolekuruum, ruumide rent, saali rent, saalirent, konverentsiruum, seminariruum, saalirendi
  fi: kokoustila, kokoushuone, tilavaraus, juhlatila, vuokrata tila, kokoustilan vuokraus, tilavarauksen
  fr: salle de réunion, salle des fêtes, location de salle, salle polyvalente, louer une salle, salle à louer
  ga: seomra cruinnithe, halla pobail, seomraí cruinnithe, halla ar cíos
  hr: dvorana za sastanke, najam dvorane, društveni dom, najam prostora, konferencijska dvorana, sala
  hu: tárgyaló, terembérlés, rendezvényterem, tárgyalótermek, terem bérlése, konferenciaterem, rendezvénytermek
  it: sala riunioni, affitto sale, sala conferenze, sala per feste, sala convegni
  lt: posėdžių salė, salės nuoma, konferencijų salė, susitikimų kambarys
  lv: sanāksmju telpa, telpu noma, konferenču zāle, zāles noma, sapulču telpa, semināru telpa, konferenču telpas
  mt: kamra tal-laqgħat, sala għall-kiri, sala, swali, meeting room
  nl: vergaderzaal, vergaderruimte, zaalverhuur, zaal huren, ruimte huren, vergaderlocatie
  pl: sala konferencyjna, wynajem sal, sala spotkań, ?sala
  pt: sala de reuniões, aluguer de salas, salão de festas, alugar sala, alugar salão, auditório
  ro: sală de ședințe, închiriere săli, sală de conferințe, sală evenimente, sală petreceri
  sk: zasadacia miestnosť, prenájom sály, kultúrna sála, ?sála, zasadačka, prenájom priestorov, zasadačiek
  sl: sejna soba, najem dvorane, prireditveni prostor, dvorana za najem, najem prostora, konferenčna dvorana
  sv: möteslokal, mötesrum, boka lokal, samlingslokal, hyra lokal, hyra rum, konferensrum
  see: conference, community centre

community centre:
  bg: читалище, обществен център, културен дом, читалища, младежки дом
  cs: komunitní centrum, kulturní dům, kulturní středisko, kulturák, kulturní domy, kulturních středisek
  da: kulturhus, forsamlingshus, medborgerhus, beboerhus
  de: Bürgerhaus, Gemeinschaftshaus, Nachbarschaftszentrum, Kulturzentrum, Gemeindezentrum, Kulturzentren, Nachbarschaftszentren, Stadtteilzentren, Stadtteilbüro
  el: κέντρο κοινότητας, πολιτιστικό κέντρο
  en: community centre, cultural centre, neighbourhood centre, village hall, youth club
  es: centro cívico, centro cultural, casa de cultura, centro social, casal, asociación de vecinos, locales sociales, centros vecinales
  et: kogukonnakeskus, kultuurimaja, rahvamaja, seltsimaja
  fi: monitoimitalo, kulttuurikeskus, asukastalo, seurantalo, nuorisotalo, kulttuurikeskuksen
  fr: centre social, maison de quartier, centre culturel, maison des associations, MJC
  ga: ionad pobail, ionad cultúrtha, ionaid phobail, halla paróiste
  hr: kulturni centar, dom kulture, centar zajednice, kulturno društvo
  hu: művelődési ház, közösségi ház, kulturális központ, kultúrház, faluház
  it: centro civico, centro culturale, centro sociale, casa di quartiere, oratorio
  lt: bendruomenės centras, kultūros centras, kultūros namai, bendruomenė
  lv: kultūras centrs, kultūras nams, kopienas centrs, tautas nams
  mt: ċentru komunitarju, ċentru kulturali
  nl: buurthuis, wijkcentrum, cultureel centrum, dorpshuis, gemeenschapscentrum, buurthuizen, wijkcentra, ontmoetingscentrum, ontmoetingscentra
  pl: dom kultury, centrum kultury, świetlica, centrum społecznościowe, MDK, GOK, ośrodek kultury, świetlice wiejskie, centra aktywności lokalnej
  pt: centro comunitário, centro cultural, centro cívico, associação de moradores, centros culturais, casa do povo
  ro: centru comunitar, cămin cultural, casă de cultură, centre comunitare
  sk: komunitné centrum, kultúrny dom, kultúrne stredisko, kulturák, osvetové stredisko
  sl: kulturni dom, kulturni center, dom krajanov, kulturni domovi, kulturno društvo
  sv: kulturhus, medborgarhus, allaktivitetshus, bygdegård, folkets hus, samlingspunkt
  see: meeting room, culture

ticket sales:
  bg: продажба на билети, билет за събитие, входна такса, билети за концерт, билети за театър
  cs: prodej vstupenek, vstupenka, vstupné, lístky na koncert, vstupenek
  da: billetsalg, entrébillet, entré, entrébilletter, køb billetter, indgangspris, adgangsbillet
  de: Eintrittskarte, Ticketverkauf, Eintrittspreis, Eintritt, Tickets kaufen, verkaufte Eintrittskarten
  el: πώληση εισιτηρίων, είσοδος, τιμή εισόδου, εισιτήρια, εισιτήρια συναυλίας, κράτηση εισιτηρίων
  en: ticket sales, event ticket, admission fee, box office, buy tickets, concert tickets, theatre tickets
  es: venta de entradas, ?entradas, taquilla, comprar entradas, entrada concierto, entradas de teatro, venta de tickets, entradas vendidas
  et: piletimüük, sissepääs, sissepääsutasu, piletid, Piletilevi, kontserdipilet
  fi: lipunmyynti, pääsylippu, pääsymaksu, liput tapahtumaan, lipun hinta, lipunmyynnin
  fr: billetterie, billet d'entrée, tarif d'entrée, billet de spectacle, billetterie en ligne
  ga: díol ticéad, táille isteach, ticéid, ticéad
  hr: prodaja ulaznica, ulaznica, karte za koncert, kupnja ulaznica
  hu: jegyértékesítés, belépőjegy, belépődíj, jegyvásárlás, jegyárusítás, jegyet venni
  it: biglietteria, biglietto d'ingresso, vendita biglietti, biglietti concerti, comprare biglietti
  lt: bilietų pardavimas, įėjimo bilietas, Bilietai.lt, bilietų kasa, bilietai į koncertą, ?bilietai
  lv: biļešu tirdzniecība, ieejas biļete, ieejas maksa, Biļešu serviss, biļetes uz koncertu, biļešu paradīze, ?biļetes
  mt: bejgħ ta' biljetti, biljett tad-dħul, biljetti għall-kunċert, tickets, ?biljetti
  nl: kaartverkoop, toegangsbewijs, entreeprijs, tickets kopen, toegangskaarten, entree, kaartjes
  pl: sprzedaż biletów, bilet wstępu, wejściówka, bilety na koncert, kup bilet, bilety online, wejściówek
  pt: venda de bilhetes, bilheteira, bilhete de entrada, comprar bilhetes, bilhetes para concertos, ingressos
  ro: vânzare bilete, bilet de intrare, bilete la concert, cumpăr bilete, bilete la teatru, bilete online
  sk: predaj vstupeniek, vstupenka, vstupné, lístky na koncert, vstupeniek
  sl: prodaja vstopnic, vstopnica, vstopnina, karte za koncert
  sv: biljettförsäljning, entrébiljett, inträde, entré, inträdesbiljett, köpa biljett
  see: event, travel ticket

visitor numbers:
  bg: брой посетители, посещаемост
  cs: návštěvnost, počet návštěvníků
  da: besøgstal, besøgende
  de: Besucherzahlen, Besucher, Besucherzählung
  el: αριθμός επισκεπτών, επισκεψιμότητα
  en: visitor numbers, visitors, ?attendance, footfall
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
  nl: bezoekersaantallen, bezoekers, passanten
  pl: liczba zwiedzających, ?frekwencja, liczba odwiedzających
  pt: número de visitantes, visitantes, afluência
  ro: număr de vizitatori, vizitatori, câți vizitatori
  sk: návštevnosť, počet návštevníkov
  sl: število obiskovalcev, obisk, obiskovalci
  sv: besökssiffror, besökare, antal besökare
  see: museum, event, tourism

opening hours:
  bg: работно време, часове на отваряне, отворено, до колко работи, отворено в неделя
  cs: otevírací doba, provozní doba, úřední hodiny, otevřeno, kdy mají otevřeno, otevírací hodiny
  da: åbningstider, åbningstid, åbent, åbner, lukket, åben søndag
  de: Öffnungszeiten, Sprechzeiten, geöffnet, ?offen, Ladenöffnung
  el: ώρες λειτουργίας, ωράριο λειτουργίας, ωράριο, ανοιχτά τώρα, ωράριο καταστημάτων
  en: opening hours, opening times, office hours, open today, open sunday, closing time, business hours
  es: horario de apertura, horario de atención, ?horarios, abierto hoy, abierto domingo, hora de cierre, horarios comerciales
  et: lahtiolekuajad, avatud, lahtioleku aeg, tööajad, kellaajad
  fi: aukioloajat, aukioloaika, auki, avoinna, aukiolo, suljettu
  fr: horaires d'ouverture, heures d'ouverture, ?horaires, ouvert dimanche, ?ouvert
  ga: uaireanta oscailte, oscailte
  hr: radno vrijeme, uredovno vrijeme, otvoreno, kada radi, radno vrijeme nedjeljom, radi nedjeljom
  hu: nyitvatartás, nyitvatartási idő, ügyfélfogadás, nyitva, nyitva tartás, zárva, mikor van nyitva
  it: orari di apertura, orario di apertura, ?orari, aperto oggi, aperto domenica
  lt: darbo laikas, ?darbo valandos, atidaryta
  lv: darba laiks, darbalaiks, atvērts
  mt: ħinijiet tal-ftuħ, miftuħ, x'ħin jiftaħ, opening hours
  nl: openingstijden, openingsuren, geopend, open op zondag
  pl: godziny otwarcia, godziny urzędowania, otwarte w niedzielę, niedziele handlowe, ?czynne
  pt: horário de funcionamento, horário de abertura, ?horários, aberto hoje, aberto ao domingo, hora de fecho
  ro: program de funcționare, orar de funcționare, program cu publicul, ?program, ?orar, deschis azi, deschis duminică
  sk: otváracie hodiny, úradné hodiny, otvorené, kedy majú otvorené, otváracia doba, prevádzková doba
  sl: delovni čas, odpiralni čas, uradne ure, odprto, kdaj je odprto, odprto v nedeljo
  sv: öppettider, öppettid, öppet, öppetider, öppet idag, stängt
  see: point of interest

public holiday:
  bg: официален празник, почивни дни, национален празник, почивен ден, празници, празник, официални празници
  cs: státní svátek, státní svátky, svátek, svátky, volno
  da: helligdag, helligdage, jul, påske, fridag, pinse
  de: Feiertag, gesetzlicher Feiertag, Feiertage, Weihnachten, Ostern
  el: επίσημη αργία, αργία, αργίες, αργίες επίσημες, Πάσχα, Χριστούγεννα
  en: public holiday, bank holiday, national holiday, day off
  es: día festivo, festivos, calendario laboral, días festivos, puente festivo, días feriados
  et: riigipüha, riigipühad, pühad, jõulud, puhkepäev
  fi: pyhäpäivä, juhlapyhä, arkipyhä, joulu, juhannus, vapaapäivä, pääsiäinen
  fr: jour férié, jours fériés
  ga: lá saoire poiblí, saoire bainc, laethanta saoire poiblí, Nollaig, Cáisc, lá saoire
  hr: državni praznik, blagdan, neradni dan, praznici, praznik
  hu: munkaszüneti nap, állami ünnep, ünnepnap, karácsony, húsvét, piros betűs ünnep
  it: giorno festivo, festività, festa nazionale, festivi
  lt: valstybinė šventė, nedarbo diena, šventinės dienos, Kalėdos
  lv: svētku diena, valsts svētki, brīvdiena, Ziemassvētki, Lieldienas
  mt: festa pubblika, festa nazzjonali, festi pubbliċi, public holiday, Milied
  nl: feestdag, feestdagen, officiële feestdag, Koningsdag, Kerstmis, Pasen
  pl: dzień wolny od pracy, święto państwowe, dni wolne, święta, dzień wolny, długi weekend, świąt państwowych
  pt: feriado, feriados, dias feriados, feriado municipal, feriados nacionais
  ro: sărbătoare legală, zi liberă, zile nelucrătoare, zile libere, zi nelucrătoare
  sk: štátny sviatok, deň pracovného pokoja, sviatky, sviatok, ?voľno
  sl: praznik, dela prost dan, državni praznik, dela prosti dnevi, prost dan
  sv: helgdag, röd dag, helgdagar, jul, midsommar, påsk
  see: school holidays, calendar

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
  bg: търсене на работа, бюро по труда, кандидатстване за работа, търся работа, CV, автобиография, бюро труда
  cs: hledání práce, úřad práce, životopis, hledám práci, CV, pracák
  da: jobsøgning, jobcenter, jobansøgning, CV, søge job, ansøgning til job, find job
  de: Jobsuche, Arbeitsvermittlung, Arbeitsamt, Lebenslauf, Arbeit suchen, bewerben, AMS
  el: αναζήτηση εργασίας, γραφείο ευρέσεως εργασίας, βιογραφικό σημείωμα, βιογραφικό, ΔΥΠΑ, ΟΑΕΔ, εύρεση εργασίας
  en: job search, job seeker, employment agency, CV, job centre, resume, jobseeker
  es: búsqueda de empleo, oficina de empleo, demandante de empleo, currículum, CV
  et: tööotsing, tööotsija, töötukassa, elulookirjeldus, CV, töö leidmine
  fi: työnhaku, työnhakija, työvoimatoimisto, ansioluettelo, etsiä töitä, hakea töitä, työhakemus
  fr: recherche d'emploi, demandeur d'emploi, agence pour l'emploi, curriculum vitae, France Travail, Pôle emploi, CV
  ga: cuardach poist, cuardaitheoir poist, curriculum vitae, CV, ag lorg oibre
  hr: traženje posla, zavod za zapošljavanje, životopis, tražim posao, CV, zavod, burza rada
  hu: álláskeresés, álláskereső, munkaközvetítés, önéletrajz, munkát keresni, állást keresni, munkaügyi központ
  it: ricerca di lavoro, centro per l'impiego, curriculum, CV
  lt: darbo paieška, užimtumo tarnyba, gyvenimo aprašymas, CV, CVbankas, gyvenimo aprašymo pavyzdys
  lv: darba meklēšana, darba meklētājs, nodarbinātības dienests, CV, NVA
  mt: tfittxija għal xogħol, min qed ifittex xogħol, jobsplus, CV, CVs
  nl: werk zoeken, werkzoekende, arbeidsbemiddeling, cv, solliciteren, sollicitatie, werk vinden
  pl: poszukiwanie pracy, urząd pracy, pośrednictwo pracy, CV, szukam pracy, życiorys, szukać pracy
  pt: procura de emprego, centro de emprego, currículo profissional, arranjar emprego, CV, currículo
  ro: căutare loc de muncă, agenție de ocupare, curriculum vitae, caut loc de muncă, AJOFM, CV, ANOFM
  sk: hľadanie práce, úrad práce, životopis, hľadám prácu, CV, hľadať prácu
  sl: iskanje zaposlitve, zavod za zaposlovanje, življenjepis, iščem delo, CV, iskanje dela, zavod
  sv: arbetssökande, söka jobb, arbetsförmedling, CV, söka arbete, jobbansökan, jobbsökare
  see: job vacancy, unemployment

recruitment:
  bg: подбор на персонал, набиране на персонал, човешки ресурси, HR, подбор, кадри, рекрутър
  cs: nábor zaměstnanců, personalistika, lidské zdroje, ?HR, personalista, nábor, personální
  da: rekruttering, personaleadministration, HR, rekruttere, personale, vikarbureau, headhunter
  de: Personalbeschaffung, Recruiting, Personalwesen, Zeitarbeit, Personal, Mitarbeiter finden, Personalvermittlung
  el: πρόσληψη προσωπικού, ανθρώπινο δυναμικό, διαχείριση προσωπικού, προσλήψεις, προσωπικό, HR
  en: recruitment, hiring, human resources, HR, hire staff, headhunter, temp agency
  es: contratación de personal, selección de personal, recursos humanos, RRHH, reclutamiento, ETT, contratar
  et: värbamine, personalijuhtimine, personaliotsing, personal, värbaja, personalitöö, HR
  fi: rekrytointi, henkilöstöhallinto, henkilöstövuokraus, rekrytoida, henkilöstö, henkilöstövuokrausyritys, HR-palvelu
  fr: recrutement, ressources humaines, RH, intérim, embauche, intérimaire
  ga: earcaíocht, acmhainní daonna, earcú, foireann, HR, earcaíochta, earcaithe
  hr: zapošljavanje kadrova, ljudski resursi, upravljanje kadrovima, kadrovska, kadrovik, zapošljavanje
  hu: munkaerő-toborzás, toborzás, humán erőforrás, HR, fejvadász, munkaerő-közvetítő
  it: selezione del personale, risorse umane, reclutamento, HR, assumere, assunzioni, agenzia interinale
  lt: personalo atranka, žmogiškieji ištekliai, personalo valdymas, personalas, atranka, HR, įdarbinimas
  lv: personāla atlase, cilvēkresursi, personāla vadība, personāls, HR, darbinieku atlase, darbinieku meklēšana
  mt: reklutaġġ, riżorsi umani, HR, ingaġġ, human resources, reklutar
  nl: werving en selectie, personeelszaken, hrm, uitzendbureau, personeel, personeel zoeken, recruiter
  pl: rekrutacja, zasoby ludzkie, kadry, HR, rekruter, rekrutować, headhunter
  pt: recrutamento, recursos humanos, gestão de pessoal, contratar pessoal, RH, empresa de trabalho temporário, headhunter
  ro: recrutare, resurse umane, selecție de personal, HR, recrutări, agenție de recrutare, angajare
  sk: nábor zamestnancov, ľudské zdroje, personalistika, ?HR, personalista, nábor, personálny
  sl: kadrovanje, človeški viri, kadrovska služba, ?HR, kadrovik, kadri, zaposlovanje
  sv: rekrytering, personalfrågor, bemanning, HR, rekrytera, personal, bemanningsföretag
  see: job vacancy, payroll

profession:
  bg: професия, класификация на професиите, професионален, професионални
  cs: povolání, profese, klasifikace zaměstnání
  da: erhverv, profession, stillingsbetegnelse, ?fag, faggruppe, jobtype
  de: Beruf, Berufe, Berufsbild, Berufsklassifikation, Berufsgruppen
  el: επάγγελμα, επαγγέλματα, επαγγελματικός, επαγγελματίας
  en: occupation, profession, career, job title
  es: profesión, ocupación, salidas profesionales, ocupaciones
  et: amet, elukutse, ametite klassifikaator, ametid, kutse
  fi: ammatti, ammattiluokitus, ?ura, työtehtävä, tehtävänimike, ammattiluokituksen
  fr: métier, profession, code ROME, fiche métier, carrière professionnelle
  ga: gairm bheatha, slí bheatha, gairm, gairmeacha, ceird
  hr: zanimanje, profesija, klasifikacija zanimanja, profesionalni
  hu: foglalkozás, szakma, FEOR, hivatás
  it: professione, mestiere, classificazione delle professioni, mestieri
  lt: profesija, profesijų klasifikatorius, specialybė, pareigos
  lv: profesija, profesiju klasifikators, amats, arods
  mt: professjoni, okkupazzjoni, mestier, sengħa
  nl: beroep, beroepen, functiebenaming, beroepsgroep, ?functie, ?vak
  pl: zawód, profesja, klasyfikacja zawodów, zawody i profesje
  pt: profissão, classificação das profissões, profissões, ?ofício, ocupação profissional
  ro: profesie, ocupație, meserie, ?COR, ocupații, cod COR
  sk: povolanie, profesia, klasifikácia zamestnaní, zamestnanie ako profesia, profesií
  sl: poklic, klasifikacija poklicev, poklicni
  sv: yrke, yrken, yrkesklassificering, yrkesgrupp, arbetsuppgifter, yrkeskategori
  see: employment, skills, vocational training

skills:
  bg: умения, компетентности, квалификация, умение, компетенции
  cs: dovednosti, kompetence, kvalifikace, schopnosti, kvalifikační
  da: færdigheder, kompetencer, kvalifikation, kundskaber
  de: Kompetenzen, Fähigkeiten, Qualifikation, Fachkräfte, Kenntnisse
  el: δεξιότητες, επαγγελματικά προσόντα, ικανότητες, προσόντα
  en: skills, competences, qualification, ESCO
  es: competencias profesionales, habilidades, cualificación, ?competencias, cualificaciones
  et: oskused, pädevused, kvalifikatsioon, oskus, pädevus, kutseoskus
  fi: osaaminen, taidot, pätevyys, taito, kompetenssi, osaamiset, pätevyyden
  fr: compétences, savoir-faire, qualification professionnelle, bilan de compétences
  ga: scileanna, inniúlachtaí, cáilíocht, scil, cáilíochtaí, cáilíochta
  hr: vještine, kompetencije, kvalifikacija, sposobnosti
  hu: készségek, kompetenciák, szakképesítés, képességek, kompetencia, szaktudás
  it: competenze, abilità, qualifica professionale
  lt: įgūdžiai, kompetencijos, kvalifikacija, gebėjimai, įgūdis
  lv: prasmes, kompetences, kvalifikācija, iemaņas
  mt: ħiliet, kompetenzi, kwalifika
  nl: vaardigheden, competenties, kwalificatie, competentie, vakkennis
  pl: umiejętności, kompetencje, kwalifikacje
  pt: competências, aptidões, qualificação profissional, aptidão, qualificações
  ro: competențe, abilități, calificare profesională, calificări profesionale
  sk: zručnosti, kompetencie, kvalifikácia, schopnosti, kvalifikácií
  sl: spretnosti, kompetence, kvalifikacija, veščine, ?znanja
  sv: färdigheter, kompetens, kvalifikationer, kompetenser
  see: profession, vocational training

internship:
  bg: стаж, стажант, стажантска програма, практика за студенти
  cs: stáž, odborná praxe, brigáda, praxe, brigádník, praktikant, brigádníci
  da: praktikplads, praktikant, studiejob, praktik, praktikpladser, fritidsjob, sommerjob
  de: Praktikum, Praktikant, Werkstudent, Ferienjob, Praktika, Praktikumsplatz
  el: πρακτική άσκηση, ασκούμενος, stage, μαθητευόμενος
  en: internship, traineeship, trainee, summer job, work experience
  es: prácticas, becario, prácticas en empresa, prácticas profesionales, prácticas laborales, contrato en prácticas
  et: praktika, praktikant, praktikakoht, praktikandid, praktikakohti
  fi: harjoittelu, harjoittelija, kesätyö, työharjoittelu, harjoittelupaikka, kesätyöpaikka
  fr: stage en entreprise, stagiaire, job d'été, stage
  ga: intéirneacht, oiliúnaí, post samhraidh, intéirneachtaí, taithí oibre
  hr: stručna praksa, pripravništvo, vježbenik, pripravnik, praksa, studentski posao, student servis
  hu: szakmai gyakorlat, gyakornok, diákmunka, ?gyakorlat, szakmai gyakorlatok, nyári munka, diákmunkák
  it: tirocinio, stage, stagista, stage aziendale, praticantato
  lt: praktika, stažuotė, praktikantas, stažuočių
  lv: prakse, praktikants, stažieris
  mt: internship, traineeship, internships, apprentice
  nl: stage, stagiair, stageplaats, vakantiewerk, stages, bijbaan, studentenjob
  pl: staż, praktyka studencka, stażysta, praktykant, stażyści, praktykanci
  pt: estágio, estagiário, estágio profissional, estágios profissionais, bolsa de estágio
  ro: stagiu de practică, internship, stagiar, stagii, ?practică, practică studenți, internshipuri
  sk: stáž, odborná prax, brigáda, prax, brigádnik, praktikant, brigádnici
  sl: praksa, pripravništvo, študentsko delo, pripravnik, študentski servis, delo prek študenta
  sv: praktikplats, praktikant, sommarjobb, praktik, feriejobb, praktikplatser
  see: job vacancy, student

trade union:
  bg: профсъюз, синдикат, стачка, КНСБ, Подкрепа
  cs: odbory, odborová organizace, stávka, odborář, stávkovat, stávek
  da: fagforening, fagforbund, strejke, overenskomst
  de: Gewerkschaft, Streik, Tarifvertrag, Betriebsrat, Tariflohn, Gewerkschaftsmitglieder
  el: συνδικάτο, συνδικαλιστική οργάνωση, απεργία, απεργίες, σωματείο εργαζομένων, ΓΣΕΕ
  en: trade union, ?strike, collective agreement, ?unions
  es: sindicato, huelga, convenio colectivo, sindical, CCOO, liberados sindicales
  et: ametiühing, streik, kollektiivleping, streigid
  fi: ammattiliitto, lakko, työehtosopimus, TES, ammattiyhdistys, työehtosopimuksen, ammattiyhdistyksen
  fr: syndicat, grève, convention collective, CGT
  ga: ceardchumann, stailc, comhaontú comhchoiteann, ceardchumainn, stailceanna
  hr: sindikat, štrajk, kolektivni ugovor, štrajkati, sindikalni
  hu: szakszervezet, sztrájk, kollektív szerződés, szakszervezetek, sztrájkok, sztrájkolni
  it: sindacato, sciopero, contratto collettivo, sindacati, CCNL, sindacale, permessi sindicali
  lt: profesinė sąjunga, streikas, kolektyvinė sutartis, profsąjunga
  lv: arodbiedrība, streiks, koplīgums
  mt: trejdunjin, unjin, strajk, ftehim kollettiv, unions, GWU
  nl: vakbond, staking, cao, FNV, vakvereniging
  pl: związek zawodowy, strajk, układ zbiorowy, związki zawodowe, związkowiec, związkowcy
  pt: sindicato, greve, contrato coletivo, sindical, CGTP
  ro: sindicat, grevă, contract colectiv
  sk: odbory, odborová organizácia, štrajk, kolektívna zmluva, odborár, štrajkovať
  sl: sindikat, stavka, kolektivna pogodba, stavkati
  sv: fackförening, fackförbund, strejk, kollektivavtal, facket, ?fack
  see: employment, working time

family:
  bg: семейство, родители, семеен, майка, баща, семейни
  cs: rodina, rodiče, rodinný, matka, otec, matek
  da: familie, forældre, mor, enlig forsørger, børnefamilie
  de: Familie, Eltern, Familien, Mutter, Vater, Alleinerziehende
  el: οικογένεια, γονείς, οικογενειακός, γονιός, πολύτεκνοι
  en: family, parents, families, mother, father, mum, large family
  es: familia, padres, ?familiar, madre, familia numerosa, hijos, familiares
  et: pere, perekond, vanemad, perekonnad, lapsevanem
  fi: perhe, vanhemmat, lapsiperhe, äiti, isä, yksinhuoltaja, äidin
  fr: famille, parents, familial, famille nombreuse
  ga: teaghlach, tuismitheoirí, teaghlaigh, clann, tuismitheoir, tuismitheora
  hr: obitelj, roditelji, obiteljski, mama, tata
  hu: család, szülők, családi, anya, egyedülálló szülő, apa
  it: famiglia, genitori, ?familiare, famiglie con figli, mamma, papà, familiari
  lt: šeima, tėvai, šeimos, šeimyninis
  lv: ģimene, vecāki
  mt: familja, ġenituri, omm, missier
  nl: gezin, familie, ouders, moeder, vader, alleenstaande ouder
  pl: rodzina, rodzice, rodzinny, małżeństwo z dziećmi
  pt: família, ?pais, ?familiar, pai, mãe, filhos, parental
  ro: familie, părinți, familial, mamă, tată, familii cu copii
  sk: rodina, rodičia, rodinný, matka, otec, matiek
  sl: družina, starši, družinski, mama, oče
  sv: familj, föräldrar, barnfamilj, förälder, mamma, ensamstående förälder
  see: child, household, family benefits

child:
  bg: дете, деца, детски, бебе
  cs: dítě, děti, dětský, mimino, miminko, kojenec, miminek
  da: barn, børn, baby, småbørn, spædbarn, spædbørn
  de: Kind, Kinder, Baby, Babys
  el: παιδί, παιδιά, παιδικός, παιδιών δραστηριότητες, ανήλικος
  en: child, children, kids, baby, toddler, minors
  es: niño, niños, infancia, menores, niña, infantil, menor de edad
  et: laps, lapsed, laste, beebi, imik
  fi: lapsi, lapset, vauva, lasten, taapero
  fr: enfant, enfants, enfance, bébés, gamin, mineurs
  ga: leanbh, leanaí, páistí, linbh, naíonán, ?páiste, naíonáin
  hr: dijete, djeca, djeteta, dječji, beba, dojenče
  hu: gyermek, gyerek, gyermekek, gyerekek, csecsemő, kisgyerek, ?baba
  it: bambino, bambini, minori, infanzia, bambini piccoli, bimbi, neonato
  lt: vaikas, vaikai, kūdikis, mažylis
  lv: bērns, bērni, mazulis, zīdainis
  mt: tifel, tfal, tarbija, trabi, tifla
  nl: kind, kinderen, baby, baby's, kinderen en jongeren
  pl: dziecko, dzieci, dzieckiem, dziecięcy, niemowlę, maluch, niemowlęta
  pt: criança, crianças, infância, menores, infantil, miúdos, bebé
  ro: copil, copii, bebeluș, minori
  sk: dieťa, deti, detský, dieťaťa, bábätko, dojča, dojčat
  sl: otrok, otroci, otroški, dojenček, malček, dojenčka, malčka
  sv: barn, barnen, barnet, bebis, spädbarn, småbarn
  see: family, kindergarten, young people

young people:
  bg: младежи, младеж, младежки център, тийнейджър, младежки, юноша
  cs: mládež, mladí lidé, klub mládeže, teenager, mladí, dospívající, mladiství
  da: unge, ungdom, ungdomsklub, teenager, ungdomshus, ungdomsskole
  de: Jugend, Jugendliche, Jugendzentrum, Teenager, Jugendclub
  el: ?νέοι, νεολαία, κέντρο νεότητας, έφηβοι, νεανικός, νέων προγράμματα
  en: young people, youth, teenagers, youth centre, young person, adolescents, teens
  es: jóvenes, juventud, centro juvenil, joven, adolescentes, juvenil
  et: noored, noorsootöö, noortekeskus, teismeline, noortekeskused, teismelise
  fi: nuoret, nuoriso, nuorisotila, nuori, teini, nuorten
  fr: jeunes, jeunesse, adolescents, ados, mission locale
  ga: daoine óga, an óige, ógra, ionad óige, déagóir, déagóirí, ógchlub
  hr: mladi, mladež, centar za mlade, tinejdžer, mladi ljudi, adolescent
  hu: fiatalok, ifjúság, ifjúsági ház, tinédzser, kamasz
  it: giovani, adolescenti, centro giovanile, informagiovani, gioventù, politiche giovanili
  lt: jaunimas, jaunuoliai, jaunimo centras, paauglys
  lv: jaunieši, jaunatne, jauniešu centrs, jaunietis, pusaudzis
  mt: żgħażagħ, ċentru taż-żgħażagħ, żgħażugħ, adoloxxent, żagħżugħa
  nl: jongeren, jeugd, jongerencentrum, tiener, jeugdhuis, jongerenwerk, jongerencentra
  pl: młodzież, młodzi ludzie, klub młodzieżowy, młody, nastolatek, nastolatki
  pt: jovens, juventude, centro de juventude, jovem, adolescentes, juvenil
  ro: tineri, tineret, centru de tineret, tânăr, adolescenți
  sk: mládež, mladí ľudia, centrum mládeže, tínedžer, mladí, dospievajúci, tínedžra
  sl: mladi, mladina, mladinski center, mladostnik, najstnik, mladinski
  sv: ungdomar, unga, fritidsgård, ungdom, tonåring, ungdomsgård, ungdomsmottagning
  see: child, school

kindergarten:
  bg: детска градина, ясла, детски ясли, забавачка
  cs: mateřská škola, školka, jesle, mateřinka, MŠ, školek, mateřinek
  da: børnehave, vuggestue, daginstitution, dagpleje, børnehaveplads, børnehavepladser, børnehaver
  de: Kindergarten, Kita, Kinderbetreuung, ?Krippe, Kindertagesstätte, Kitaplatz, Kitas
  el: νηπιαγωγείο, παιδικός σταθμός, βρεφονηπιακός σταθμός, παιδικός σταθμός ΕΣΠΑ, προσχολική αγωγή
  en: kindergarten, nursery, childcare, preschool, day care, nursery school, daycare
  es: guardería, escuela infantil, jardín de infancia, educación infantil, preescolar, parvulario, plaza de guardería
  et: lasteaed, lastesõim, lastehoid, lasteaiad, sõim, lastehoiud
  fi: päiväkoti, varhaiskasvatus, esiopetus, päivähoito, päiväkodit, tarha, päiväkotipaikka, esikoulu
  fr: école maternelle, crèche, garde d'enfants, petite enfance, place en crèche, maternelle, garderie
  ga: naíonra, cúram leanaí, réamhscoil, naíonraí, naíolann, crèche, naíscoil
  hr: dječji vrtić, vrtić, jaslice, predškolski odgoj, jaslički
  hu: óvoda, bölcsőde, gyermekfelügyelet, ovi, bölcsi, gyermekfelügyeleti
  it: scuola dell'infanzia, asilo nido, ?asilo, scuola materna, nido, asilo infantile
  lt: vaikų darželis, darželis, lopšelis, ikimokyklinis ugdymas
  lv: bērnudārzs, pirmsskolas izglītības iestāde, bērnu pieskatīšana, dārziņš, pirmsskola
  mt: kindergarten, childcare, skola tat-tfal żgħar, skola taż-żgħar, nursery
  nl: kinderopvang, kleuterschool, kinderdagverblijf, crèche, kinderdagverblijven, peuterspeelzaal, kleuterklas
  pl: przedszkole, żłobek, opieka nad dziećmi, żłobki, przedszkolny
  pt: jardim de infância, creche, infantário, pré-escolar, jardins de infância, vaga em creche, creche feliz
  ro: grădiniță, creșă, îngrijirea copiilor, grădinițe, creșe, înscriere creșă
  sk: materská škola, škôlka, jasle, MŠ, škôlok
  sl: vrtec, otroški vrtec, jasli, predšolska vzgoja, vrtci, varstvo v vrtcu
  sv: förskola, dagis, barnomsorg, förskolor, förskoleplats, daghem, barndaghem, förskoleplatser
  see: child, primary school, family

babysitting:
  bg: бавачка, детегледачка, гледане на деца
  cs: hlídání dětí, chůva, paní na hlídání, hlídat děti
  da: babysitter, børnepasning, barnepige, passe børn, børnepasser
  de: Babysitter, Tagesmutter, Kindertagespflege, Kinderfrau
  el: φύλαξη παιδιών, νταντά, μπέιμπι σίτερ, baby sitter, babysitter
  en: babysitting, babysitter, childminder, nanny, child minder, baby sitter
  es: niñera, ?canguro, cuidado de niños, babysitter
  et: lapsehoidja, lapsehoid, hoidja, lapsehoiu
  fi: lastenhoitaja, perhepäivähoitaja, lastenvahti, lapsenvahti, perhepäivähoito, lastenvahdin, lapsenvahdin
  fr: baby-sitting, assistante maternelle, nounou, baby-sitter, babysitter, nourrice
  ga: feighlíocht leanaí, feighlí leanaí, feighlithe leanaí
  hr: dadilja, čuvanje djece, čuvanje djeteta, teta čuvalica
  hu: bébiszitter, gyermekfelügyelő, dada, gyerekvigyázás, pótnagyi
  it: babysitter, ?tata, tagesmutter, baby-sitter, bambinaia
  lt: auklė, vaikų priežiūra
  lv: aukle, bērnu uzraudzība, bērnu auklīte, bērnu auklīšu
  mt: babysitting, min jieħu ħsieb it-tfal, babysitter, nanny
  nl: oppas, gastouder, babysit, onthaalouder, oppassen
  pl: niania, opiekunka do dzieci, opiekun dzienny, opiekunka, opiekunka do dziecka, opiekunek
  pt: ?ama, cuidador de crianças, babysitting, babysitter, baby-sitter, amas, babá
  ro: bonă, babysitter, dădacă, baby-sitter, bonă copii
  sk: opatrovanie detí, opatrovateľka detí, opatrovanie dieťaťa, strážiť deti
  sl: varuška, varstvo otrok, čuvanje otrok
  sv: barnvakt, dagmamma, barnpassning, barnflicka
  see: kindergarten, child

family benefits:
  bg: детски надбавки, семейни помощи, майчинство, майчински, отпуск по майчинство, помощи за дете, еднократна помощ
  cs: přídavky na děti, rodičovský příspěvek, mateřská dovolená, rodičák, mateřská, přídavky
  da: børnepenge, børneydelse, barsel, forældreorlov, børne- og ungeydelse, barselsorlov, barselsdagpenge
  de: Kindergeld, Elterngeld, Elternzeit, Familienleistungen, Familienbeihilfe, Kinderzuschlag, Mutterschutz
  el: οικογενειακά επιδόματα, επίδομα παιδιού, άδεια μητρότητας, επίδομα γέννησης, επίδομα τέκνων, γονική άδεια
  en: family benefits, child benefit, parental leave, maternity leave, child allowance, maternity pay, paternity leave
  es: prestaciones familiares, ayuda por hijo, permiso de maternidad, permiso parental, baja de maternidad, cheque bebé, ayuda familiar
  et: peretoetused, lapsetoetus, vanemahüvitis, vanemapuhkus, vanemapalk, emapalk, lasterikka pere toetus
  fi: lapsilisä, perhe-etuudet, vanhempainvapaa, vanhempainraha, vanhempainpäiväraha, äitiysloma, isyysvapaa
  fr: allocations familiales, prestations familiales, congé parental, CAF, congé maternité, prime de naissance
  ga: sochar leanaí, sochar teaghlaigh, saoire tuismitheora, saoire mháithreachais, saoire atharthachta, sochar máithreachais
  hr: dječji doplatak, rodiljni dopust, obiteljske naknade, doplatak, rodiljni, porodiljni, naknada za dijete
  hu: családi pótlék, családtámogatás, gyes, csed, GYED, anyasági támogatás, gyermekvállalási támogatás
  it: assegno unico, assegni familiari, congedo parentale, maternità, bonus bebè, assegno familiare, congedo di maternità
  lt: vaiko pinigai, išmoka vaikui, vaiko priežiūros atostogos, vaiko pinigų išmoka, motinystės išmoka, tėvystės atostogos, vienkartinė išmoka
  lv: ģimenes valsts pabalsts, bērna kopšanas pabalsts, vecāku pabalsts, bērna piedzimšanas pabalsts, maternitātes pabalsts, paternitātes pabalsts, pabalsts bērnam
  mt: allowance tat-tfal, benefiċċji tal-familja, leave tal-ġenituri, children's allowance, leave tal-maternità, maternity leave, bonus tat-twelid
  nl: kinderbijslag, ouderschapsverlof, zwangerschapsverlof, kindgebonden budget, kindergeld, kinderopvangtoeslag, Groeipakket
  pl: świadczenia rodzinne, 500 plus, 800 plus, urlop rodzicielski, 800+, becikowe, macierzyński, zasiłki rodzinne
  pt: abono de família, licença parental, prestações familiares, licença de maternidade, licença de paternidade, abono, abono pré-natal
  ro: alocație pentru copii, concediu parental, indemnizație creștere copil, alocație, alocații copii, concediu de maternitate, indemnizație de creștere
  sk: prídavok na dieťa, rodičovský príspevok, materská dovolenka, prídavky, rodičovská, materská, príspevok pri narodení
  sl: otroški dodatek, starševski dopust, družinski prejemki, otroški dodatki, porodniška, materinski dopust, porodniški dopust
  sv: barnbidrag, föräldrapenning, föräldraledighet, barnbidraget, mammaledig, pappaledig
  see: family, social benefits

playground:
  bg: детска площадка, площадка за игра, люлка, пързалка за деца
  cs: dětské hřiště, hřiště pro děti, houpačky, prolézačky
  da: legeplads, legepladser, naturlegeplads, gynger
  de: Spielplatz, Kinderspielplatz, Bolzplatz, Spielplätze, Spielfläche, Spielwiese, Spielwiesen
  el: παιδική χαρά, κούνιες, τσουλήθρα
  en: playground, play area, play park, swings
  es: parque infantil, zona de juegos, área infantil, columpios, tobogán, juegos infantiles, toboganes, área de juegos
  et: mänguväljak, kiiged, liumägi, liumäe
  fi: leikkipuisto, leikkipaikka, leikkikenttä, keinu
  fr: aire de jeux, terrain de jeux, jeux pour enfants, terrain d'aventure, aires de jeux
  ga: clós súgartha, áit súgartha, clóis súgartha, luascáin
  hr: dječje igralište, igralište, ljuljačka, tobogan
  hu: játszótér, játszóterek, hinta
  it: parco giochi, area giochi, giochi per bambini, scivolo e altalene, aree gioco, aree ludiche
  lt: vaikų žaidimų aikštelė, žaidimų aikštelė, sūpynės
  lv: bērnu rotaļu laukums, rotaļlaukums, spēļu laukums, rotaļu laukumi, šūpoles, slidkalniņš
  mt: bandli, post għal-logħob tat-tfal, playing field, ġnien tat-tfal
  nl: speeltuin, speelplaats, speelplek, speeltoestel, speelterrein, speelplein, speelruimte, speelweefsel, speelzone
  pl: plac zabaw, place zabaw, huśtawka, piaskownica dla dzieci, huśtawek, placów zabaw
  pt: ?parque infantil, espaço de jogo e recreio, parques infantis, escorrega, baloiços, parquinho
  ro: loc de joacă, teren de joacă, locuri de joacă, leagăne, tobogan, terenuri de joacă
  sk: detské ihrisko, detské ihriská, hojdačky, preliezky
  sl: otroško igrišče, igrala, gugalnica, tobogan
  sv: lekplats, lekpark, lekplatser, gungor
  see: child, park, sports facility

holiday camp:
  bg: детски лагер, летен лагер, занималня, лагер, летни лагери, зелено училище
  cs: letní tábor, dětský tábor, příměstský tábor, tábor
  da: feriekoloni, sommerlejr, ferieaktiviteter
  de: Ferienlager, Ferienprogramm, Sommercamp, Stadtranderholung, Ferienangebot, Ferienbetreuung, Ferienspiele
  el: παιδική κατασκήνωση, θερινό πρόγραμμα, κατασκήνωση παιδιών
  en: summer camp, holiday camp, after-school club, holiday club, kids camp
  es: campamento de verano, ?colonias, actividades extraescolares, campamentos, campamento urbano, extraescolares, ludoteca, campamentos de verano, escuela de verano
  et: laste suvelaager, suvelaager, noortelaager, laagrid, suvelaagrid, lastelaager
  fi: lasten kesäleiri, kesäleiri, iltapäiväkerho
  fr: colonie de vacances, centre de loisirs, centre aéré, périscolaire, colo, garderie périscolaire
  ga: campa samhraidh, club iarscoile, campaí samhraidh, coláiste samhraidh, coláistí samhraidh
  hr: ljetni kamp, dječje ljetovanje, produženi boravak, kamp za djecu, kolonija
  hu: gyermektábor, nyári tábor, napközi, táborok, gyerektábor, napközis tábor
  it: centro estivo, colonia estiva, doposcuola, campi estivi, pre-scuola, centri estivi
  lt: vaikų stovykla, vasaros stovykla, pailginta dienos grupė, stovykla
  lv: bērnu nometne, vasaras nometne, pagarinātā dienas grupa, nometnes
  mt: skola sajf, klabb wara l-iskola, SkolaSajf, summer school
  nl: zomerkamp, vakantiekamp, buitenschoolse opvang, bso, vakantieaanbod, speelpleinwerking
  pl: ?kolonie, półkolonie, obóz letni, świetlica szkolna, obóz, wakacje dla dzieci, zimowisko
  pt: colónia de férias, campo de férias, atividades de tempos livres, ATL, férias desportivas, ocupação de tempos livres
  ro: tabără de vară, tabără școlară, after school, tabere, tabără, tabere de vară, afterschool
  sk: letný tábor, detský tábor, denný tábor, školský klub detí, tábor
  sl: letovanje otrok, poletni tabor, podaljšano bivanje, tabor, počitniško varstvo, kolonija
  sv: sommarläger, kollo, lovaktiviteter, fritidshem
  see: school holidays, child

wedding:
  bg: сватба, граждански брак, сватбен, женитба, ритуална зала
  cs: svatba, svatební obřad, oddací místo, svatební, svateb, sňatek
  da: bryllup, vielse, gifte sig, blive gift, vielser på rådhus
  de: Hochzeit, Trauung, Eheschließung, heiraten, Standesamtliche Trauung
  el: γάμος, πολιτικός γάμος
  en: wedding, wedding venue, civil ceremony, marriage ceremony, wedding reception
  es: boda, matrimonio civil, celebración de bodas, casarse por lo civil, banquete de boda, casarse
  et: pulmad, abielu sõlmimine, abiellumine, pulmakorraldus, abiellumise
  fi: häät, vihkiminen, naimisiin, hääpaikka, siviilivihkiminen, vihkimisen, siviilivihkimisen
  fr: mariage civil, cérémonie de mariage, salle de mariage, se marier, dossier de mariage, traiteur mariage
  ga: bainis, pósadh sibhialta, póstaí sibhialta, pósadh eaglaise, bainiseacha, bainise
  hr: vjenčanje, svadba, vjenčati se, vjenčani
  hu: esküvő, házasságkötés, házasodni, polgári esküvő, esküvői helyszín
  it: matrimonio civile, nozze, sposarsi in comune, sposarsi, matrimonio in comune, wedding planner, fare il matrimonio
  lt: vestuvės, santuokos registravimas, santuoka bažnyčioje
  lv: ?kāzas, laulību ceremonija, laulību reģistrācija, precības, kāzu organizēšana
  mt: tieġ, żwieġ ċivili, tiġijiet, wedding, għarusa
  nl: bruiloft, trouwen, trouwlocatie, trouwerij, huwelijksfeest
  pl: ślub, wesele, ślub cywilny, sala weselna, ślubny
  pt: boda, casamento civil, cerimónia de casamento, casar pelo civil, festa de casamento, copo-d'água, casar
  ro: nuntă, căsătorie civilă, cununie, cununie civilă, mă căsătoresc, sală de nunți
  sk: svadba, sobáš, sobášna sieň, svadobný, svadieb
  sl: poroka, sklenitev zakonske zveze, poročiti, poročni, svatba
  sv: bröllop, vigsel, borgerlig vigsel, gifta sig, vigselförrättare, bröllopslokal
  see: marriage, civil registry

given name:
  bg: собствено име, популярни имена, фамилно име, име, имена, фамилия, имена на деца
  cs: křestní jméno, jména dětí, četnost jmen, příjmení, jméno
  da: fornavn, navnestatistik, efternavn, babynavn, navne, populære navne, drengenavne
  de: Vorname, Vornamen, beliebteste Vornamen, Nachname, Babynamen, Familienname
  el: μικρό όνομα, επώνυμο, ονόματα παιδιών, όνομα, επίθετο οικογένειας
  en: given name, first name, baby names, surname, ?names, last name, family name
  es: nombre de pila, nombres de recién nacidos, apellido, ?nombres, nombres de niños
  et: eesnimi, eesnimed, perekonnanimi, nimed, perenimi
  fi: etunimi, etunimet, sukunimi, vauvan nimi, nimitilasto
  fr: prénom, prénoms, nom de famille, prénoms des nouveau-nés, patronyme
  ga: céadainm, ainmneacha leanaí, sloinne, sloinnte, ainmneacha, ?ainm
  hr: osobno ime, imena djece, prezime, ?ime, imena, prezimena
  hu: keresztnév, utónév, vezetéknév, babanév, névnap
  it: nome di battesimo, nomi dei nati, cognome, ?nomi, nome per bambini
  lt: vardas, vaikų vardai, pavardė, pavardžių
  lv: personvārds, bērnu vārdi, uzvārds, vārda diena, ?vārdi
  mt: isem il-persuna, ismijiet tat-trabi, kunjom, isem, ismijiet
  nl: voornaam, voornamen, babynamen, achternaam, familienaam
  pl: imię, imiona nadawane dzieciom, nazwisko, imiona
  pt: nome próprio, nomes de bebés, apelido, ?nomes, sobrenome
  ro: prenume, prenumele copiilor, nume de familie, ?nume, nume de copii, nume de fete, nume de băieți
  sk: krstné meno, mená detí, priezvisko
  sl: osebno ime, imena otrok, priimek, ?ime, imena, priimki
  sv: förnamn, tilltalsnamn, efternamn, namnstatistik, babynamn, vanligaste namnen
  see: birth, civil registry

pet:
  bg: домашен любимец, домашни любимци, котка, домашно животно, заек, котешки
  cs: domácí mazlíček, domácí zvíře, kočka, mazlíčci, domácí mazlíčci, králík, koček
  da: kæledyr, kat, kanin
  de: Haustier, Haustiere, Katze, Hamster
  el: κατοικίδιο, ζώο συντροφιάς, γάτα, pet shop
  en: pets, companion animal, cat, pet shop, domestic animal
  es: mascota, animal de compañía, gato, animal doméstico
  et: lemmikloom, lemmikloomad, kass, lemmikloomapood, loomapood, lemmikloomapoe, lemmikloomapoodi
  fi: lemmikki, lemmikkieläin, kissa, kani, lemmikin, lemmikkieläimen
  fr: animal de compagnie, animaux domestiques, ?chat
  ga: peata, ainmhí peata, cat, peataí, cait
  hr: kućni ljubimac, kućni ljubimci, mačka, mačak, zec, ljubimci
  hu: kisállat, háziállat, kedvtelésből tartott állat, macska, háziállatok, macskák, cica
  it: animale domestico, animale da compagnia, gatto
  lt: gyvūnas augintinis, augintinis, katė, zooprekės, gyvūnų prekės, kačių
  lv: mājdzīvnieks, lolojumdzīvnieks, kaķis, zooveikals, zoo preces
  mt: annimal domestiku, annimal tad-dar, qattus, annimali domestiċi, pets, qtates, pet shop
  nl: huisdier, huisdieren, kat, poes, konijn
  pl: zwierzę domowe, zwierzęta domowe, kot, królik, chomik
  pt: animal de companhia, animal de estimação, gato, animais de estimação, animais de companhia, pets
  ro: animal de companie, pisică, pet, animal de casă
  sk: domáce zviera, domáci miláčik, mačka, králik, domáce zvieratá, miláčikovia, mačiek
  sl: hišni ljubljenček, domača žival, mačka, maček, zajec, ljubljenčki, zajca
  sv: sällskapsdjur, husdjur, katt, kanin, marsvin
  see: dog, animal shelter, veterinary medicine

dog:
  bg: куче, кучета, площадка за кучета, кучешки, кучето, пес, разходка на кучета
  cs: pes, psi, evidence psů, psí hřiště, psa, psů, štěně
  da: hund, hunderegister, hundeskov, hvalp, hunderace, hundetræning, hunderegistre
  de: Hund, Hunde, Hundesteuer, Hundewiese, Hündin, Hunderasse, Welpe
  el: σκύλος, σκύλοι, πάρκο σκύλων
  en: dog, dogs, dog park, dog licence, puppy, dog walking, dog poo
  es: perro, perros, pipicán, censo canino, cachorro, parque canino, excrementos de perro
  et: koer, koerad, koerte jalutusväljak, kutsikas, koerapark, koertepark, koerapargi
  fi: koira, koirat, koirapuisto, pentu, koirarotu, pennun, koirarodun
  fr: chien, chiens, espace canin, canisite, parc à chiens, crottes de chien, déjections canines
  ga: madra, madraí, ceadúnas madra, coileán, coileáin
  hr: pas, psi, park za pse, psa, štene, škola za pse, pseći
  hu: kutya, eb, kutyafuttató, kölyökkutya, kutyafajta, ebnyilvántartás
  it: cane, cani, area cani, anagrafe canina, cagnolino, passeggiare il cane
  lt: šuo, šunys, šunų vedžiojimo aikštelė
  lv: suns, suņi, suņu pastaigu laukums, kucēns
  mt: kelb, klieb, ġnien tal-klieb, ġeru, dog park
  nl: hond, honden, hondenbelasting, hondenlosloopgebied, puppy, hondenras, hondentoilet
  pl: pies, psy, wybieg dla psów, psa, psów, szczeniak, hodowla psów
  pt: cão, cães, parque canino, cadela, cachorro, registo de cães, dejetos caninos
  ro: câine, câini, parc pentru câini, cățel, cățeluș, parcuri pentru câini, căței
  sk: pes, psy, výbeh pre psov, evidencia psov, psa, psov, šteňa
  sl: pes, psi, pasji park, psa, psov, kuža, pasja šola
  sv: hund, hundar, hundrastgård, valp, hundras, hundägare
  see: pet, animal shelter

zoo:
  bg: зоопарк, зоологическа градина, аквариум
  cs: zoologická zahrada, zoo, akvárium
  da: zoologisk have, dyrepark, zoo, akvarium
  de: Zoo, Tierpark, Tiergarten, Aquarium, Zoos, Wildpark
  el: ζωολογικός κήπος, ενυδρείο
  en: zoo, aquarium, wildlife park, animal park
  es: zoológico, parque zoológico, acuario, zoo, zoos
  et: loomaaed, akvaarium, loomaaiad, loomaaedu
  fi: eläintarha, eläinpuisto, akvaario, Korkeasaari
  fr: zoo, parc zoologique, parc animalier, aquarium, zoos
  ga: zú, uisceadán, uisceadáin
  hr: zoološki vrt, akvarij, ZOO, zoološki
  hu: állatkert, vadaspark, akvárium, állatkertek, akváriumok
  it: zoo, giardino zoologico, bioparco, acquario, parco faunistico
  lt: zoologijos sodas, akvariumas
  lv: zoodārzs, zooloģiskais dārzs, akvārijs
  mt: żu, ġnien żooloġiku, akkwarju
  nl: dierentuin, dierenpark, aquarium, Artis
  pl: ogród zoologiczny, zoo, oceanarium, oceanaria
  pt: jardim zoológico, parque zoológico, aquário, zoo, jardins zoológicos, zoológico, oceanário
  ro: grădină zoologică, acvariu, zoo, acvarii
  sk: zoologická záhrada, zoo, akvárium, akvárií
  sl: živalski vrt, akvarij, živalski vrtovi, ZOO
  sv: djurpark, zoo, akvarium, Skansen
  see: sights, park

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
  fr: parc, jardin public, parcs et jardins, square
  ga: páirc phoiblí, gairdín poiblí
  hr: park, perivoj, gradski park
  hu: park, közpark, városliget, parkok, közparkok
  it: parco, giardino pubblico, villa comunale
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

garden:
  bg: градина, ботаническа градина, градинарство, градинар, двор, цветна градина
  cs: zahrada, botanická zahrada, zahrádkářská kolonie, komunitní zahrada, zahrádka, zahradník, zahradnictví
  da: kolonihave, botanisk have, havebrug, køkkenhave, ?have
  de: Garten, Kleingarten, Botanischer Garten, Gemeinschaftsgarten, Schrebergarten, Gärtnern
  el: κήπος, βοτανικός κήπος, δημοτικός λαχανόκηπος, κηπουρός, κηπουρική
  en: garden, allotment, botanical garden, community garden, garden plot
  es: jardín botánico, huerto urbano, jardinería, ?jardín, jardinero, huerto
  et: aed, botaanikaaed, kogukonnaaed, aiandus, aiad, aednik, aiamaa
  fi: kasvitieteellinen puutarha, siirtolapuutarha, viljelypalsta, puutarha, piha, puutarhuri, kasvimaa
  fr: jardin botanique, jardin partagé, jardins familiaux, jardinage, jardinier, potager, jardins ouvriers
  ga: gairdín, cuibhrinn, garraíodóireacht, gairdín luibheolaíoch, gairdíní
  hr: vrt, botanički vrt, gradski vrtovi, vrtlar, vrtlarstvo, okućnica
  hu: kert, botanikus kert, közösségi kert, kertészkedés, kertek, kertész, veteményes
  it: giardino, orto botanico, orto urbano, giardinaggio, orti, orto
  lt: sodas, botanikos sodas, bendruomenės daržas, sodininkas, daržas, sodininkystė, vejos priežiūra
  lv: dārzs, botāniskais dārzs, mazdārziņš, kopienas dārzs, dārznieks, dārzkopība
  mt: ġnien, ġnien botaniku, ġardinaġġ, ġardinar, ġonna botaniċi, bidwi tal-ġonna
  nl: tuin, volkstuin, botanische tuin, buurttuin, moestuin, tuinieren, hovenier
  pl: ogród, ogród botaniczny, rodzinny ogród działkowy, ogród społeczny, ogródek, ogrodnik, działkowcy
  pt: jardim botânico, horta urbana, horta comunitária, jardinagem, ?jardim, jardineiro, ?horta
  ro: grădină, grădină botanică, grădină comunitară, grădini, grădinar
  sk: záhrada, botanická záhrada, komunitná záhrada, záhradkárska osada, záhradka, záhradník, záhradníctvo
  sl: vrt, botanični vrt, vrtički, skupnostni vrt, vrtovi, vrtnar, vrtičkar
  sv: trädgård, botanisk trädgård, koloniträdgård, odlingslott, odla grönsaker, trädgårdsmästare, kolonilott
  see: park, plant

barbecue area:
  bg: място за барбекю, място за пикник, ?огнище, барбекю, пикник, скара, пикници
  cs: ohniště, piknikové místo, grilovací místo, gril, grilování, táborák
  da: bålplads, grillplads, picnicplads, shelter, grille, grillpladser, bålpladser
  de: Grillplatz, Picknickplatz, Feuerstelle, Schutzhütte, grillen, Grillstelle
  el: χώρος πικνίκ, υπαίθριο μπάρμπεκιου
  en: barbecue area, picnic area, campfire site, barbecue, BBQ, picnic, picnic spots
  es: merendero, zona de picnic, barbacoas, barbacoa, picnic, áreas recreativas, mesas de picnic
  et: lõkkekoht, piknikukoht, grillimiskoht, lõkkeplats, grillimine, lõkkekohti, piknikukohti
  fi: nuotiopaikka, grillipaikka, laavu, grillata, grillikatos, grillikatoksen
  fr: aire de pique-nique, barbecue public, pique-nique, barbecue
  ga: láthair phicnicí, láthair bharbaiciú
  hr: izletište, mjesto za roštilj, piknik zona, roštilj, piknik, gradele, piknici
  hu: tűzrakóhely, piknikezőhely, pihenőhely, grillezés, szalonnasütés, grillezni
  it: area picnic, area barbecue, area di sosta attrezzata, picnic, barbecue, grigliata
  lt: laužavietė, poilsiavietė, iškylavietė, kepsninė, šašlykai, laužaviečių, poilsiaviečių
  lv: ugunskura vieta, atpūtas vieta, piknika vieta, grils, ugunskurs
  mt: post għall-pikniks, post għall-barbikju, BBQ, barbikju
  nl: picknickplaats, barbecueplek, barbecue, picknicken, barbecueën
  pl: miejsce na ognisko, miejsce piknikowe, wiata, grill miejski, grill, grillowanie, ognisko, miejsca na grilla, miejsca do grillowania
  pt: parque de merendas, zona de piquenique, churrasco, piquenique, grelhadores
  ro: loc de picnic, zonă de grătar, grătar, picnic, locuri de picnic
  sk: ohnisko, piknikové miesto, miesto na grilovanie, gril, grilovanie, opekačka
  sl: prostor za piknik, kurišče, žar, piknik, roštilj
  sv: grillplats, vindskydd, rastplats natur, eldplats, grilla, grillplatser, picknick
  see: park, hiking

amusement park:
  bg: увеселителен парк, лунапарк, цирк, въртележка, приключенски парк
  cs: zábavní park, lunapark, cirkus, kolotoč, lanové centrum
  da: forlystelsespark, tivoli, cirkus, Legoland, forlystelser, Djurs Sommerland
  de: Freizeitpark, Vergnügungspark, Zirkus
  el: λούνα παρκ, θεματικό πάρκο, τσίρκο, τσίρκο παράσταση, υδροπάρκο
  en: amusement park, theme park, circus, fun park, water park, rollercoaster
  es: parque de atracciones, parque temático, circo, parque acuático, tiovivo
  et: lõbustuspark, teemapark, tsirkus, lõbustuspargid, teemapargi
  fi: huvipuisto, teemapuisto, sirkus, Linnanmäki, Särkänniemi, sirkuksen
  fr: parc d'attractions, parc à thème, cirque, manège
  ga: páirc siamsaíochta, páirc théama, sorcas, sorcais
  hr: zabavni park, tematski park, cirkus, adrenalinski park, vrtuljak
  hu: vidámpark, élménypark, cirkusz, vidámparkok, élményparkok, kalandpark
  it: parco divertimenti, parco a tema, luna park, circo, parco acquatico, giostre, Gardaland
  lt: pramogų parkas, atrakcionai, cirkas
  lv: atrakciju parks, atrakciju laukums, cirks
  mt: park tad-divertiment, ċirku
  nl: pretpark, attractiepark, circus, Efteling
  pl: park rozrywki, wesołe miasteczko, cyrk, lunapark, park linowy, karuzela
  pt: parque de diversões, parque temático, circo, parque aquático, carrossel
  ro: parc de distracții, parc tematic, circ, parcuri de distracții, parc acvatic, aquapark, parc de aventură
  sk: zábavný park, lunapark, cirkus, kolotoč, lanové centrum
  sl: zabaviščni park, tematski park, cirkus, adrenalinski park, vrtiljak
  sv: nöjespark, temapark, cirkus, Liseberg, Gröna Lund, tivoli
  see: leisure, sights

spa:
  bg: спа, спа център, минерални бани, сауна, уелнес, СПА хотел, джакузи
  cs: lázně, wellness, sauna, lázeňský, termály, vířivka, vířivek
  da: spa, wellness, sauna, kurbad, badeanstalt
  de: Wellness, Therme, Sauna, Heilbad, Thermalbad, Saunen
  el: σπα, ιαματικά λουτρά, θερμές πηγές, σάουνα, spa, θερμά λουτρά, ιαματικές πηγές
  en: spa, wellness, sauna, thermal baths, spas, massage, hot springs
  es: balneario, termas, aguas termales, sauna, spa, masajes, baños termales
  et: spaa, saun, veekeskus, spaahotell, spaahotelli
  fi: kylpylä, sauna, hyvinvointikeskus, kylpylähotelli, hyvinvointikeskuksen
  fr: thermes, station thermale, bien-être, sauna, spas, hammam, massage
  ga: spá, folláine, sauna, spánna
  hr: toplice, lječilište, wellness, sauna, terme, jacuzzi, toplički
  hu: gyógyfürdő, termálfürdő, wellness, szauna, fürdő, termál, szaunák
  it: terme, stabilimento termale, benessere, sauna, centro benessere, massaggi
  lt: SPA centras, sanatorija, pirtis, kurortas, SPA, pirčių
  lv: SPA, kūrorts, pirts, sanatorija
  mt: spa, sawna, banjijiet termali, spas
  nl: wellness, kuuroord, sauna, thermen, sauna's, welness, thermaal bad
  pl: uzdrowisko, spa, sauna, łaźnia, wellness, termy, jacuzzi
  pt: termas, estância termal, spa, sauna, spas, massagens, banhos termais
  ro: stațiune balneară, spa, băi termale, saună, ?băi, masaj, tratament balnear
  sk: kúpele, wellness, sauna, termálne kúpalisko, kúpeľný, termál, vírivka
  sl: toplice, zdravilišče, savna, termalno kopališče, terme, wellness, jacuzzi
  sv: spa, bastu, kurort, kallbadhus, bastur, spahotell, varmbad
  see: swimming pool, tourism

running:
  bg: бягане, маратон, лека атлетика, бягам, бегач, джогинг, крос
  cs: běh, maraton, atletika, běžecká trasa, běžec, jogging, závody v běhu
  da: løb, løberute, maraton, atletik, jogge, løbetur
  de: ?Laufen, Joggen, Marathon, Leichtathletik, joggen gehen, Laufstrecke
  el: τρέξιμο, μαραθώνιος, στίβος, μαραθώνιος Αθήνας, δρομέας
  en: ?running, jogging, marathon, athletics, runner, half marathon, running track
  es: ?correr, carrera popular, maratón, atletismo, running, corredor, media maratón, carreras populares
  et: jooksmine, jooksurada, maraton, kergejõustik, jooks, jooksja, jooksuvõistlus
  fi: juoksu, pururata, maraton, yleisurheilu, juosta, lenkkeily, hölkkä
  fr: course à pied, marathon, athlétisme, jogging, footing, semi-marathon, courir
  ga: ?rith, bogshodar, maratón, lúthchleasaíocht, reathaí, maratóin, parkrun
  hr: trčanje, maraton, atletika, trčati, trkač, utrka, jogging
  hu: ?futás, futópálya, maraton, atlétika, futni, futó, kocogás
  it: corsa a piedi, podismo, maratona, atletica leggera, jogging, running, atletica
  lt: bėgimas, maratonas, lengvoji atletika, bėgti
  lv: skriešana, maratons, vieglatlētika, skriet, skrējiens, skrējējs
  mt: ġiri, maratona, atletika, tiġrija, tiġrijiet, marathon
  nl: hardlopen, hardlooproute, marathon, atletiek, joggen, rennen, hardloper
  pl: bieganie, trasa biegowa, maraton, lekkoatletyka, biegać, bieg, biegacz
  pt: corrida a pé, maratona, atletismo, correr, meia maratona
  ro: alergare, maraton, atletism, alerg, jogging, maratoane, semimaraton
  sk: beh, bežecká trať, maratón, atletika, behať, bežec, jogging
  sl: ?tek, tekaška pot, maraton, atletika, tekači, teči, jogging
  sv: löpning, motionsspår, maraton, friidrott, löpa, springa, jogga
  see: sport, hiking

ball sports:
  bg: баскетбол, волейбол, тенис, хандбал, баскетболен, тенис корт, бадминтон
  cs: basketbal, volejbal, tenis, házená, basket, tenisový kurt, badminton
  da: håndbold, basketball, tennis, badminton, volleyball, padel, tennisbane
  de: Basketball, Handball, Tennis, Volleyball
  el: μπάσκετ, βόλεϊ, τένις, μπάσκετ ομάδα, τέννις, χάντμπολ
  en: basketball, tennis, volleyball, handball, rugby, badminton, tennis court
  es: baloncesto, tenis, pádel, básquet, voleibol, rugby, pista de tenis
  et: korvpall, võrkpall, tennis, käsipall, korvpalliklubi, sulgpall, padel
  fi: koripallo, lentopallo, tennis, salibandy, käsipallo, sulkapallo, padel
  fr: basket-ball, tennis, handball, rugby, basket, volley, terrain de tennis
  ga: cispheil, leadóg, eitpheil, iomáint, iománaíocht, camógaíocht, rugbaí
  hr: košarka, rukomet, tenis, odbojka, košarkaški, teniski teren, badminton
  hu: kosárlabda, kézilabda, tenisz, röplabda, teniszpálya, padel, tollaslabda
  it: pallacanestro, pallavolo, tennis, padel, basket, pallamano, volley
  lt: krepšinis, tinklinis, tenisas, rankinis, padelis, badmintonas
  lv: basketbols, volejbols, teniss, florbols, hokejs, badmintons
  mt: basketball, tennis, volleyball, waterpolo, padel, netball, handball
  nl: basketbal, tennis, hockey, volleybal, handbal, padel
  pl: koszykówka, siatkówka, tenis, piłka ręczna, siatkówka plażowa, koszykarski, kort tenisowy
  pt: basquetebol, ténis, andebol, voleibol, basquete, vólei, padel, handebol
  ro: baschet, handbal, tenis, rugby, teren de tenis, ping-pong
  sk: basketbal, volejbal, tenis, hádzaná, basket, tenisový kurt, bedminton
  sl: košarka, odbojka, rokomet, tenis, košarkarski, tenis igrišče, badminton
  sv: basket, handboll, tennis, innebandy, volleyboll, padel, basketboll
  see: sport, football, sports facility

water sports:
  bg: водни спортове, ветроходство, каяк, сърф, рафтинг, каяци, яхтинг
  cs: vodní sporty, vodáctví, kanoe, jachting, loďka, kajak, raft
  da: vandsport, kajak, sejlsport, surfing, kano, sejle, dykning
  de: Wassersport, Kanu, Segeln, Surfen, Rudern, Kajak, Tauchen
  el: θαλάσσια σπορ, ιστιοπλοΐα, καγιάκ, καταδύσεις, καταδύσεις θάλασσα, ιστιοπλοΐα αγώνες, σερφ
  en: water sports, kayak, sailing, surfing, rowing, diving, canoe
  es: deportes acuáticos, piragüismo, vela deportiva, surf, surfing, kayak, buceo
  et: veesport, süsta, purjetamine, sõudmine, kajak, kanuu, purjekas
  fi: vesiurheilu, melonta, purjehdus, soutu, kajakki, surffaus, sukellus
  fr: sports nautiques, canoë, kayak, ?voile, surf, plongée, aviron
  ga: spóirt uisce, canúáil, seoltóireacht, surfáil, bádóireacht, curach, cadhcáil
  hr: vodeni sportovi, jedrenje, kajak, ronjenje, rafting, jedriti, surfanje
  hu: vízi sportok, kajak-kenu, vitorlázás, evezés, kajak, vitorlázni, búvárkodás
  it: sport acquatici, canoa, vela sportiva, immersioni, surf, kayak, canottaggio
  lt: vandens sportas, baidarė, buriavimas, irklavimas, burlentė, irklentė
  lv: ūdenssports, laivošana, burāšana, airēšana, kajaks, SUP dēlis, laivu noma
  mt: sports tal-ilma, kajakk, tbaħħir bil-qlugħ, għadis, diving, kayak, sailing
  nl: watersport, kanoën, zeilen, roeien, kano, surfen, duiken
  pl: sporty wodne, kajakarstwo, żeglarstwo, spływ kajakowy, kajaki, żeglarz, windsurfing
  pt: desportos náuticos, canoagem, surf, mergulho, aulas de surf, ?vela, ?remo
  ro: sporturi nautice, canotaj, caiac, navigație cu vele, surf, scufundări, vâslit
  sk: vodné športy, vodáctvo, kanoe, plachtenie, kajak, raft, splav
  sl: vodni športi, veslanje, kajak, jadranje, rafting, supanje, kajakaštvo
  sv: vattensport, kanot, segling, paddling, kajak, segla, surfa
  see: sport, marina, bathing place

climbing:
  bg: катерене, алпинизъм, скално катерене, катеря се, катерач, алпинист, стена за катерене
  cs: lezení, horolezectví, lezecká stěna, horolezec, lezec, lézt, ferrata, alpinismus
  da: klatring, klatrevæg, bjergbestigning
  de: Klettern, Kletterhalle, Bergsteigen, Bouldern
  el: αναρρίχηση, ορειβασία, ορειβάτης, ορειβατικός σύλλογος
  en: climbing, mountaineering, bouldering, climbing wall, mountaineer, rock climbing
  es: escalada, montañismo, alpinismo, rocódromo, escalar, montañero, vía ferrata
  et: ronimine, ronimissein, alpinism, ronimise
  fi: kiipeily, kiipeilyhalli, vuorikiipeily
  fr: escalade, alpinisme, mur d'escalade, via ferrata
  ga: dreapadóireacht, sléibhteoireacht
  hr: penjanje, alpinizam, sportsko penjalište, penjati, penjač, planinar penjač
  hu: hegymászás, sziklamászás, mászófal
  it: arrampicata, alpinismo, via ferrata, palestra di arrampicata
  lt: laipiojimas, alpinizmas, laipiojimo siena
  lv: klinšu kāpšana, alpīnisms, kāpšanas siena
  mt: tixbit, tixbit tal-blat
  nl: klimmen, klimhal, bergsport, boulderen
  pl: wspinaczka, alpinizm, ścianka wspinaczkowa, wspinać się, ścianka, wspinaczek, ścianek wspinaczkowych
  pt: escalada, montanhismo, alpinismo, escalar, parede de escalada
  ro: escaladă, alpinism, cățărare, panou de escaladă
  sk: lezenie, horolezectvo, lezecká stena, horolezec, liezť, ferrata, horolezci
  sl: plezanje, alpinizem, plezalna stena, plezališče, plezati, plezalec, alpinist
  sv: klättring, klättervägg, bergsklättring
  see: sport, hiking, mountain

skate park:
  bg: скейт парк, ролкови кънки, скейтборд
  cs: skatepark, skateboard, inline brusle, pumptrack
  da: skatepark, skatebane, skateboard, rulleskøjter
  de: Skatepark, Skateboard, Skateanlage, Pumptrack
  el: πάρκο σκέιτ, σκέιτμπορντ, πατίνια, skate park, skateboard
  en: skate park, skateboarding, roller skating, pump track, skatepark, skating
  es: skatepark, pista de patinaje, monopatín, patinaje, skate, patines
  et: rulapark, rula, rulluisutamine, rulluisud, tõukekas, rulapargi, rulluisutamise
  fi: skeittipuisto, skeittipaikka, rullalautailu
  fr: skatepark, planche à roulettes, roller, pumptrack, skate, skateboard
  ga: páirc scátála, clár scátála
  hr: skate park, skejtbord, rolanje
  hu: gördeszkapark, gördeszka, görkorcsolya, gördeszkák
  it: skatepark, skateboard, pattinaggio a rotelle, skate, pattini
  lt: riedlenčių parkas, riedlentė, riedučiai, paspirtukai triukams, riedlenčių
  lv: skeitparks, skrituļdēlis, skrituļslidas, skeitbords
  mt: skate park, skateboard
  nl: skatepark, skatebaan, skateboard
  pl: skatepark, deskorolka, ?rolki, pumptrack, deskorolek
  pt: skate parque, skate, patins, skatepark, pista de skate, patinagem
  ro: skatepark, placă cu rotile, ?role, skate, skateboard, patine cu rotile, skateparc
  sk: skatepark, skateboard, korčuľovanie
  sl: rolkarski park, rolka, rolanje
  sv: skatepark, skateboard, rullskridskor
  see: playground, sports facility

hunting and angling:
  bg: спортен риболов, лов, билет за риболов, ловец, рибар любител, въдица, ловен
  cs: sportovní rybolov, rybářský revír, myslivost, honitba, rybářský lístek, myslivec, lov
  da: lystfiskeri, jagt, fisketegn, jagttegn, jæger, fiske fra kyst, jage
  de: Angeln, Jagd, Angelschein, Jagdrevier, Jäger, angeln gehen, Angler
  el: ερασιτεχνική αλιεία, κυνήγι, ψάρεμα, άδεια κυνηγιού, ψαρεύω
  en: angling, recreational fishing, hunting, fishing licence, hunter, fishing permit, angler
  es: pesca deportiva, caza, coto de caza, licencia de pesca, cazador, caña de pescar, licencia de caza
  et: harrastuskalapüük, kalastuskaart, jahipidamine, jahindus, jahimees, kalastamine, kalastuskaardi
  fi: virkistyskalastus, metsästys, kalastuslupa, metsästäjä, onkiminen, metsästää, kalastuskortti
  fr: pêche de loisir, chasse, permis de pêche, permis de chasse, chasseur, pêche à la ligne, carte de pêche
  ga: iascaireacht slaite, ?fiach, slatiascaireacht, iascaire slaite, fiaigh, iascaireacht
  hr: sportski ribolov, lov, lovište, ribolovna dozvola, ribička dozvola, lovac, ribič
  hu: horgászat, vadászat, horgászengedély, vadászterület, horgászni, pecázás, horgászati
  it: pesca sportiva, caccia, licenza di pesca, ambito territoriale di caccia, cacciatore, pesca dilettantistica, pescare
  lt: mėgėjų žvejyba, medžioklė, žvejo mėgėjo bilietas, žvejyba mėgėjams, žvejo bilietas, medžiotojas, meškeriojimas
  lv: makšķerēšana, medības, makšķerēšanas karte, mednieks, copes, makšķernieks
  mt: sajd rikreattiv, kaċċa, sajd bil-qasba, kaċċatur, nassab, insib
  nl: sportvisserij, ?jacht, hengelsport, visvergunning, ?jager, jagen, sportvissen
  pl: wędkarstwo, łowiectwo, karta wędkarska, obwód łowiecki, ryby łowić, wędkarz, polowanie
  pt: pesca desportiva, caça, licença de pesca, zona de caça, caçador, cana de pesca, carta de caçador
  ro: pescuit sportiv, vânătoare, permis de pescuit, pescuiesc, undiță, permis de vânătoare, baltă de pescuit
  sk: rybárstvo, rybársky revír, poľovníctvo, poľovný revír, rybársky lístok, poľovník, lov
  sl: športni ribolov, lov, lovišče, ribolovna dovolilnica, ribiška dovolilnica, lovec, ribiška karta
  sv: sportfiske, jakt, fiskekort, jaktlicens, jaga
  see: leisure, fishery

world heritage:
  bg: световно наследство, ЮНЕСКО
  cs: světové dědictví, UNESCO
  da: verdensarv, UNESCO
  de: Welterbe, Weltkulturerbe, UNESCO
  el: παγκόσμια κληρονομιά, ΟΥΝΕΣΚΟ, UNESCO
  en: world heritage, world heritage site, UNESCO
  es: patrimonio mundial, patrimonio de la humanidad, UNESCO
  et: maailmapärand, UNESCO, maailmapäranna
  fi: maailmanperintö, maailmanperintökohde, UNESCO, maailmanperinnön, maailmanperintökohteen
  fr: patrimoine mondial, UNESCO
  ga: oidhreacht dhomhanda, UNESCO
  hr: svjetska baština, UNESCO
  hu: világörökség, UNESCO
  it: patrimonio mondiale, patrimonio dell'umanità, UNESCO
  lt: pasaulio paveldas, UNESCO
  lv: pasaules mantojums, UNESCO
  mt: wirt dinji, UNESCO
  nl: werelderfgoed, UNESCO
  pl: światowe dziedzictwo, UNESCO
  pt: património mundial, património da humanidade, UNESCO
  ro: patrimoniu mondial, UNESCO
  sk: svetové dedičstvo, UNESCO
  sl: svetovna dediščina, UNESCO
  sv: världsarv, UNESCO
  see: cultural heritage, monument

tradition:
  bg: традиции, фолклор, народни обичаи, нематериално наследство, народен, носия, обичаи
  cs: tradice, folklor, lidové zvyky, nehmotné dědictví, zvyky, lidový, kroj
  da: tradition, folklore, folkeminder, immateriel kulturarv, skik, højtider
  de: Tradition, Brauchtum, Folklore, immaterielles Kulturerbe, Bräuche
  el: λαογραφία, έθιμα, άυλη πολιτιστική κληρονομιά, παράδοση και έθιμα, λαογραφικό μουσείο
  en: tradition, folklore, customs and traditions, intangible heritage, ?folk
  es: tradición, folclore, patrimonio inmaterial, costumbres, tradicional, folklore, fiestas tradicionales
  et: pärimus, rahvakultuur, folkloor, vaimne kultuuripärand, traditsioon, rahvarõivas, rahvatants
  fi: perinne, kansanperinne, elävä perintö, perinteet, perinnetieto, kansanperinteen, perinnetiedon
  fr: tradition, folklore, patrimoine immatériel, arts et traditions populaires, traditionnel, coutumes
  ga: traidisiún, béaloideas, oidhreacht dholáimhsithe, traidisiúin, sean-nós, nósanna, scéalaíocht
  hr: tradicija, folklor, narodni običaji, nematerijalna baština, običaji, narodni, narodna nošnja
  hu: néphagyomány, néprajz, népszokás, szellemi kulturális örökség, hagyomány, néptánc
  it: tradizione, folclore, tradizioni popolari, patrimonio immateriale, tradizionale, usanze
  lt: tradicija, tautosaka, papročiai, nematerialus paveldas, liaudies dainos, tautiniai šokiai, Kūčios
  lv: tradīcija, folklora, nemateriālais kultūras mantojums, tautas dejas, tautasdziesmas, tautastērps
  mt: tradizzjoni, folklor, drawwiet, għana, bizzilla
  nl: traditie, volkscultuur, immaterieel erfgoed, tradities, ?gebruiken, ?gewoonte
  pl: tradycja, folklor, zwyczaje ludowe, dziedzictwo niematerialne, ludowy, obrzęd, zwyczaj
  pt: tradição, folclore, património imaterial, tradições, tradicional, costumes
  ro: tradiție, folclor, obiceiuri populare, patrimoniu imaterial, tradițional, obiceiuri, port popular
  sk: tradícia, folklór, ľudové zvyky, nehmotné dedičstvo, zvyky, ľudový, kroj
  sl: tradicija, ljudsko izročilo, folklora, nesnovna dediščina, običaji, ljudski, narodna noša
  sv: tradition, folklore, folkminnen, immateriellt kulturarv, sed, högtider
  see: cultural heritage, craftsman

creative industries:
  bg: творчески индустрии, дизайн, културни индустрии
  cs: kreativní průmysl, design, kreativní odvětví
  da: kreative erhverv, design, kreative industrier
  de: Kreativwirtschaft, Kulturwirtschaft, Design, Designer
  el: δημιουργικές βιομηχανίες, ντιζάιν, design, σχεδιαστής
  en: creative industries, design, designer, cultural industries, creative sector
  es: industrias creativas, industrias culturales, ?diseño
  et: loomemajandus, disain, loometööstus, disainer, disainibüroo
  fi: luovat alat, muotoilu, design, muotoilija, suunnittelija
  fr: industries créatives, industries culturelles, design, graphiste
  ga: tionscail chruthaitheacha, dearadh, dearthóir, dearthóirí, dearthóra
  hr: kreativne industrije, dizajn
  hu: kreatív ipar, design, formatervezés, formatervező, dizájn, tervezőgrafikus, dizájnok
  it: industrie creative, industrie culturali, design, grafico designer, designer
  lt: kūrybinės industrijos, dizainas
  lv: radošās industrijas, dizains
  mt: industriji kreattivi, disinn, disinjatur
  nl: creatieve industrie, design, vormgeving, designer, ontwerper, vormgever
  pl: przemysły kreatywne, wzornictwo, design
  pt: indústrias criativas, indústrias culturais, design, designers
  ro: industrii creative, design, designer
  sk: kreatívny priemysel, dizajn
  sl: kreativne industrije, oblikovanje, dizajn
  sv: kreativa näringar, design, formgivning, formgivare
  see: culture, art

arts funding:
  bg: финансиране на културата, културна субсидия
  cs: podpora kultury, dotace na kulturu
  da: kulturstøtte, kunststøtte
  de: Kulturförderung, Künstlerförderung
  el: χρηματοδότηση πολιτισμού, επιχορήγηση πολιτισμού
  en: arts funding, cultural funding, arts council
  es: ayudas a la cultura, financiación cultural, mecenazgo
  et: kultuuritoetus, kultuurkapital, kultuuritoetused, kultuurkapitali
  fi: kulttuuriavustus, taideapuraha, taiteen edistäminen, kulttuuriavustuksen
  fr: financement de la culture, subvention culturelle, mécénat
  ga: maoiniú ealaíon, an chomhairle ealaíon
  hr: financiranje kulture, javne potrebe u kulturi
  hu: kulturális támogatás, kultúra finanszírozása
  it: finanziamento alla cultura, contributi alla cultura
  lt: kultūros finansavimas, kultūros rėmimas, kultūros taryba
  lv: kultūras finansējums, kultūrkapitāla fonds
  mt: finanzjament tal-kultura, kunsill tal-arti
  nl: cultuursubsidie, kunstsubsidie, cultuurfonds
  pl: finansowanie kultury, dotacje na kulturę
  pt: apoio às artes, financiamento da cultura
  ro: finanțarea culturii, finanțare culturală
  sk: podpora kultúry, fond na podporu umenia
  sl: financiranje kulture, sofinanciranje kulture
  sv: kulturstöd, kulturbidrag, kulturrådet
  see: culture, subsidy

digital collection:
  bg: цифрова колекция, дигитализация на културното наследство, Европеана
  cs: digitální sbírka, digitální knihovna, digitalizace kulturního dědictví, digitálních sbírek, digitálních knihoven
  da: digital samling, digitaliseret kulturarv, Europeana
  de: digitale Sammlung, Digitalisate, digitale Bibliothek, Europeana
  el: ψηφιακή συλλογή, ψηφιακή βιβλιοθήκη, ψηφιοποίηση πολιτιστικής κληρονομιάς
  en: digital collection, digital library, digitised heritage, Europeana
  es: colección digital, biblioteca digital, digitalización del patrimonio
  et: digikogu, digiteeritud kultuuripärand, digiraamatukogu, digiteeritud kultuuripäranna
  fi: digitaalinen kokoelma, digitoitu aineisto, digitaalinen kirjasto
  fr: collection numérique, bibliothèque numérique, numérisation du patrimoine, Gallica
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
  see: cultural heritage, museum, library

hairdresser:
  bg: фризьор, козметичен салон, салон за красота, фризьорка, фризьорски салон, бръснар, маникюр
  cs: kadeřnictví, kosmetický salon, holičství, kadeřník, holič, manikúra, barber
  da: frisør, skønhedssalon, barber, frisørsalon, klippe hår, negle, skønhedsklinik
  de: Friseur, Kosmetiksalon, Barbier, Frisör, Friseursalon, Haare schneiden, Nagelstudio
  el: κομμωτήριο, κουρείο, ινστιτούτο αισθητικής, κομμωτής, κουρέας, κομμωτήρια, μανικιούρ
  en: hairdresser, beauty salon, barber, hair salon, haircut, nail salon, beautician
  es: peluquería, salón de belleza, barbería, peluquero, barbero, ?estética, manicura
  et: juuksur, ilusalong, kosmeetik, maniküür, habemeajaja, soeng
  fi: kampaaja, parturi, kauneushoitola, parturi-kampaamo, kampaamo, hiustenleikkuu, kynsistudio
  fr: coiffeur, salon de coiffure, institut de beauté, coiffeuse, barbier, esthéticienne, manucure
  ga: gruagaire, salón áilleachta, bearbóir, gruagairí, salón gruaige, bearbóirí, bearbóra
  hr: frizer, frizerski salon, kozmetički salon, frizerka, brijač, kozmetičarka, manikura
  hu: fodrász, kozmetika, szépségszalon, hajvágás, kozmetikus, borbély, műköröm
  it: parrucchiere, barbiere, centro estetico, parrucchieri, estetista, barbieri, manicure
  lt: kirpykla, kirpėjas, grožio salonas, manikiūras, barberis
  lv: frizētava, frizieris, skaistumkopšanas salons, manikīrs, skaistumkopšana, bārddzinis
  mt: parrukkier, barbier, salon tas-sbuħija, hairdresser, barber, manicure, beauty salon
  nl: kapper, schoonheidssalon, barbier, kapsalon, haar knippen, nagelstudio
  pl: fryzjer, salon kosmetyczny, salon fryzjerski, fryzjerzy, kosmetyczka, manicure, barber, zakłady fryzjerskie
  pt: cabeleireiro, barbearia, salão de beleza, barbeiro, esteticista, manicure
  ro: coafor, frizerie, salon de înfrumusețare, coafeză, coafor bărbați, manichiură, saloane de înfrumusețare
  sk: kaderníctvo, holičstvo, kozmetický salón, kaderník, holič, manikúra, barber
  sl: frizer, frizerski salon, kozmetični salon, frizerka, brivec, kozmetičarka, manikura
  sv: frisör, skönhetssalong, barberare, frisörer, frisersalong, klippa håret, nagelsalong
  see: shop

homeowners association:
  bg: домоуправител, етажна собственост, вход на блок, управа на вход
  cs: správa nemovitostí, společenství vlastníků jednotek, SVJ, družstvo bytové, bytové družstvo, správce domu, bytových družstev
  da: ejendomsadministration, boligforening, ejerforening, grundejerforening, andelsboligforening, administrator af ejendom
  de: Hausverwaltung, Wohnungseigentümergemeinschaft, ?WEG, Hausgeld
  el: διαχείριση πολυκατοικίας, κοινόχρηστα, διαχειριστής πολυκατοικίας, πολυκατοικία
  en: property management, homeowners association, service charge, block management, condominium
  es: administración de fincas, comunidad de propietarios, administrador de fincas, comunidad de vecinos, gastos de comunidad, presidente de comunidad
  et: korteriühistu, haldusteenus, KÜ, ühistu esimees, haldusteenused
  fi: isännöinti, taloyhtiö, isännöitsijä, asunto-osakeyhtiö, vastike, isännöinnin
  fr: syndic de copropriété, copropriété, gestion immobilière, syndic, copropriétaire, charges de copropriété
  ga: bainistíocht maoine
  hr: upravitelj zgrade, suvlasnici zgrade, predstavnik stanara, upravitelji, pričuva, etažno vlasništvo, etažni vlasnici
  hu: társasház, társasházkezelés, ingatlankezelés, közös képviselő, közös költség
  it: amministrazione condominiale, condominio, gestione immobiliare, amministratore di condominio, spese condominiali, condominiale
  lt: namų administravimas, daugiabučio bendrija, daugiabučio administratorius, namo bendrija, daugiabutis namas
  lv: namu apsaimniekošana, namu pārvalde, dzīvokļu īpašnieku biedrība, apsaimniekotājs, daudzdzīvokļu māja, mājas pārvaldnieks, namu pārvalžu
  mt: ġestjoni tal-proprjetà, kondominju
  nl: vastgoedbeheer, vereniging van eigenaren, vve, VvE-beheer, syndicus, vereniging mede-eigenaars
  pl: zarządzanie nieruchomościami, wspólnota mieszkaniowa, spółdzielnia mieszkaniowa, spółdzielnie, zarządca nieruchomości, administracja budynku
  pt: gestão de condomínios, condomínio, administrador de condomínio, quota de condomínio, assembleia de condóminos
  ro: asociație de proprietari, administrare imobile, administrator de bloc, asociații de proprietari, întreținere bloc, întreținere apartament, listă de întreținere
  sk: správa bytov, spoločenstvo vlastníkov bytov, správca domu, bytové družstvo, SVB
  sl: upravnik, etažni lastniki, lastniki stanovanj
  sv: bostadsrättsförening, BRF, samfällighet, samfällighetsförening
  see: real estate, building

vacant property:
  bg: празни жилища, необитаеми жилища
  cs: neobydlené byty, prázdné domy
  da: tomme boliger, ubeboede boliger, tomme lokaler, tom lejlighed, ledige lokaler
  de: Leerstand, leerstehende Wohnungen, leerstehend, leere Wohnung, Wohnungsleerstand
  el: κενές κατοικίες, κενά κτίρια
  en: vacant property, empty homes, vacancy rate, empty house, empty properties, abandoned house, derelict building
  es: vivienda vacía, viviendas desocupadas, pisos vacíos, casas vacías, edificio abandonado, casa abandonada
  et: tühjad eluruumid, asustamata eluruumid
  fi: tyhjät asunnot, tyhjillään olevat asunnot, tyhjä asunto, tyhjät toimitilat
  fr: logement vacant, logements vacants, vacance des locaux, maisons vides, local commercial vacant, bâtiment vide
  ga: tithe folmha, maoin fholamh
  hr: prazni stanovi, nenastanjeni stanovi
  hu: üres lakások, lakatlan ingatlan, lakatlan házak, üres ingatlan
  it: abitazioni non occupate, case sfitte, immobili vuoti, case abbandonate, edifici abbandonati, casa vuota
  lt: tušti būstai, negyvenami būstai
  lv: neapdzīvoti mājokļi, tukšie dzīvokļi
  mt: djar vojta, proprjetajiet battala
  nl: leegstand, leegstaande woningen, leegstaand, ?kraken, leegstaand pand
  pl: pustostany, niezamieszkane mieszkania
  pt: fogos vagos, alojamentos vagos, casas devolutas, casas vazias, casa abandonada, prédio devoluto
  ro: locuințe neocupate, locuințe goale, case părăsite, case abandonate, clădire abandonată, clădiri abandonate
  sk: neobývané byty, prázdne domy
  sl: prazna stanovanja, nezasedena stanovanja
  sv: tomma bostäder, outhyrda lägenheter, tomma lokaler, tomma lägenheter, ödehus
  see: housing, real estate

discount card:
  bg: карта за отстъпки, градска карта
  cs: slevová karta, rodinný pas, slevy pro seniory
  da: rabatkort, fritidspas
  de: Familienpass, Ermäßigung, Sozialpass, Gästekarte, ermäßigt, Rabattkarte, Seniorenpass
  el: κάρτα πολιτισμού, εκπτωτική κάρτα
  en: discount card, city card, family pass, concession, youth card, student discount, loyalty card
  es: carné joven, tarjeta ciudadana, bono cultural, carnet joven, tarjetas de descuento, bono cultural joven
  et: sooduskaart, linnakaart, perekaart, sooduskaardi, linnakaardi, perekaardi
  fi: alennuskortti, etukortti, kulttuuripassi, kaikukortti
  fr: carte de réduction, Pass Culture, carte jeune, carte famille
  ga: cárta lascaine, cárta cathrach
  hr: kartica za popuste, gradska kartica
  hu: kedvezménykártya, városkártya, kedvezmény, diákkedvezmény
  it: carta giovani, carta della cultura, carta sconto, tessera sconto
  lt: nuolaidų kortelė, miestiečio kortelė, šeimos kortelė
  lv: atlaižu karte, iedzīvotāja karte, goda ģimenes karte, atlaižu karšu
  mt: karta tal-iskont, karta anzjan
  nl: kortingskaart, stadspas, cultuurkaart, stadspassen, UiTPAS, jongerenkaart
  pl: karta mieszkańca, karta dużej rodziny, karta zniżkowa, karta zniżek, KDR, zniżki dla rodzin
  pt: cartão jovem, cartão municipal, cartão de desconto, cartões de desconto, cartão sénior, cartão de estudante
  ro: card de reduceri, card cultural, bilete reduse, card de student, carduri de reduceri
  sk: zľavová karta, mestská karta, kultúrny poukaz
  sl: kartica ugodnosti, mestna kartica
  sv: rabattkort, fritidskort, kulturpass
  see: ticket sales, social benefits

tutoring:
  bg: частни уроци, занимания за ученици, частен учител, уроци по математика, частни учители
  cs: doučování, soukromé hodiny, učitel doučování, lekce
  da: lektiehjælp, privatundervisning, lektier, lektiecafé, privatlærer
  de: Nachhilfe, Hausaufgabenbetreuung, Privatunterricht, Nachhilfelehrer, Nachhilfeunterricht, Hausaufgaben
  el: ιδιαίτερα μαθήματα, φροντιστήριο, φροντιστήρια
  en: tutoring, private lessons, homework help, private tutor
  es: clases particulares, refuerzo escolar, apoyo escolar, profesor particular, clases de repaso, clases de apoyo, repaso escolar
  et: eratunnid, järeleaitamistunnid, koduõpetaja, eraõpetaja, järeleaitamine, eraõpe, järeleaitamise
  fi: tukiopetus, yksityisopetus, läksyapu, läksyt, yksityisopettaja, kotiopettaja, tukiopetuksen
  fr: soutien scolaire, aide aux devoirs, cours particuliers, cours de maths, professeur particulier, aide scolaire, tutorat
  ga: ranganna príobháideacha, cabhair le hobair bhaile, grindeanna, teagascóir príobháideach
  hr: instrukcije, privatni sati, pomoć u učenju, instruktor, instrukcije iz matematike
  hu: korrepetálás, magánóra, magántanár, korrepetálni, házi feladat, magánórák
  it: ripetizioni, lezioni private, aiuto compiti, doposcuola compiti
  lt: korepetitorius, privačios pamokos
  lv: privātstundas, privātskolotājs, repetitors
  mt: lezzjonijiet privati, privat tal-iskola, private lessons, tutor
  nl: bijles, huiswerkbegeleiding, huiswerk, bijlessen, huiswerkhulp
  pl: korepetycje, pomoc w nauce, korepetytor, lekcje prywatne
  pt: explicações, apoio ao estudo, explicador, explicadora, aulas particulares, centro de explicações, reforço escolar
  ro: meditații, lecții particulare, meditator, meditații matematică, profesor particular, ore particulare
  sk: doučovanie, súkromné hodiny, doučovateľ, lekcie
  sl: inštrukcije, učna pomoč, inštruktor, pomoč pri učenju
  sv: läxhjälp, privatlektioner, privatlärare
  see: school, pupil

filming location:
  bg: място за снимки, разрешение за снимане
  cs: filmová lokace, povolení k natáčení
  da: filmlocation, filmoptagelser, optagetilladelse
  de: Drehort, Drehgenehmigung, Filmkommission
  el: τοποθεσία γυρισμάτων, άδεια κινηματογράφησης
  en: filming location, film shooting, filming permit, film commission, film set, filming
  es: lugar de rodaje, rodajes, permiso de rodaje, localizaciones de cine, lugares de rodaje
  et: võttepaik, filmivõtted
  fi: kuvauspaikka, kuvauslupa, elokuvakomissio, kuvausluvan
  fr: lieu de tournage, tournage de films, autorisation de tournage, tournage, lieux de tournage
  ga: suíomh scannánaíochta, scannánaíocht, scannánaíochta
  hr: lokacija snimanja, dozvola za snimanje
  hu: forgatási helyszín, filmforgatás, forgatási engedély
  it: location cinematografica, riprese cinematografiche, film commission, set cinematografico, location per film, riprese film
  lt: filmavimo vieta, filmavimo leidimas
  lv: filmēšanas vieta, filmēšanas atļauja
  mt: post tal-iffilmjar, permess għall-iffilmjar
  nl: filmlocatie, filmopnames, filmvergunning
  pl: plan filmowy, miejsce kręcenia filmu, komisja filmowa
  pt: local de filmagem, filmagens, autorização de filmagem, locais de filmagem, rodagem de filmes, filmar
  ro: locație de filmare, permis de filmare, filmări film, platou de filmare
  sk: filmová lokalita, povolenie na nakrúcanie
  sl: filmska lokacija, dovoljenje za snemanje
  sv: inspelningsplats, filminspelning, filmtillstånd
  see: cinema

pilgrimage:
  bg: поклонничество, поклоннически маршрут, културен маршрут
  cs: pouť, poutní cesta, poutní místo
  da: pilgrimsrute, pilgrimsfærd
  de: Pilgerweg, Wallfahrt, Jakobsweg, Kulturroute
  el: προσκύνημα, προσκυνηματική διαδρομή, πολιτιστική διαδρομή, προσκυνητής
  en: pilgrimage, pilgrim route, cultural route, pilgrim, Camino de Santiago
  es: peregrinación, camino de santiago, ruta cultural, peregrino, albergue de peregrinos, romerías
  et: palverännak, palveränd, palverännutee
  fi: pyhiinvaellus, pyhiinvaellusreitti, pyhiinvaelluksen
  fr: pèlerinage, chemin de pèlerinage, itinéraire culturel, Compostelle, pèlerin, chemin de Saint-Jacques
  ga: oilithreacht, bealach oilithreachta
  hr: hodočašće, hodočasnički put, kulturna ruta
  hu: zarándoklat, zarándokút, kulturális útvonal, zarándoklatok, zarándokutak
  it: pellegrinaggio, cammino di pellegrinaggio, itinerario culturale, pellegrini, via Francigena, cammino di Santiago
  lt: piligrimystė, piligrimų kelias, kultūros kelias
  lv: svētceļojums, svētceļnieku ceļš
  mt: pellegrinaġġ, rotta kulturali
  nl: bedevaart, pelgrimsroute, pelgrimspad
  pl: pielgrzymka, szlak pielgrzymkowy, szlak kulturowy, pielgrzymek
  pt: peregrinação, caminho de santiago, rota cultural, peregrino, Fátima a pé, peregrinações
  ro: pelerinaj, traseu de pelerinaj, rută culturală, pelerini
  sk: púť, pútnická cesta, pútnické miesto, pútnických ciest
  sl: romanje, romarska pot, kulturna pot
  sv: pilgrimsvandring, pilgrimsled, pilgrimsväg
  see: hiking, religion, tourism

streaming service:
  bg: стрийминг услуга, видео по заявка, Netflix, сериали, филми онлайн
  cs: streamovací služba, video na vyžádání, Netflix, seriály, filmy online, streamovacích služeb
  da: streamingtjeneste, video on demand, Netflix, Spotify, streame
  de: Streamingdienst, Mediathek, Video-on-Demand, Netflix, Spotify, streamen
  el: υπηρεσία ροής, βίντεο κατά παραγγελία, Netflix, streaming
  en: streaming service, video on demand, Netflix, watch films online, VOD, streaming
  es: servicio de streaming, vídeo bajo demanda, streaming, Netflix, ver películas, series online, VOD
  et: voogedastusteenus, tellitav video, Netflix, voogedastus, voogedastusteenused
  fi: suoratoistopalvelu, tilausvideo, Netflix, Spotify, striimipalvelu
  fr: service de streaming, vidéo à la demande, streaming, VOD, Netflix, replay, films en streaming
  ga: seirbhís sruthaithe, físeán ar éileamh, Netflix, sruthú, sruthaithe
  hr: usluga strujanja, video na zahtjev, Netflix, serije, filmovi online
  hu: streaming szolgáltatás, lekérhető videó, Netflix, Spotify, streamelés, streaming
  it: servizio di streaming, video on demand, streaming, film in streaming, Netflix, serie TV
  lt: srautinio siuntimo paslauga, užsakomieji vaizdo įrašai, Netflix, srautinis transliavimas
  lv: straumēšanas pakalpojums, video pēc pieprasījuma, Netflix, straumēšana
  mt: servizz tal-istreaming, vidjo fuq talba, Netflix, streaming
  nl: streamingdienst, video on demand, Netflix, Spotify, streamen
  pl: serwis streamingowy, wideo na żądanie, Netflix, filmy online, VOD, seriale
  pt: serviço de streaming, vídeo a pedido, streaming, Netflix, ver filmes, séries online, VOD
  ro: serviciu de streaming, video la cerere, streaming, Netflix, filme online, seriale online, HBO Max
  sk: streamovacia služba, video na požiadanie, Netflix, seriály, filmy online
  sl: storitev pretakanja, video na zahtevo, Netflix, serije, filmi na spletu
  sv: strömningstjänst, playtjänst, Netflix, Spotify, streama, streamingtjänst
  see: radio and television, cinema, video

women:
  bg: жени, жена, момичета, женски
  cs: ženy, žena, dívky, holka, ženský, holek
  da: kvinder, kvinde, piger, damer
  de: Frauen, Frau, Mädchen, weiblich, Damen
  el: γυναίκες, γυναίκα, κορίτσια
  en: women, woman, girls, female
  es: mujeres, mujer, niñas, femenino, chicas
  et: naised, naine, tüdrukud
  fi: naiset, nainen, tytöt, naisten, rouva
  fr: femmes, femme, filles
  ga: mná, bean, cailíní, ban, cailín
  hr: žene, žena, djevojčice, ženski, djevojka, cura, djevojaka
  hu: nők, nő, lányok, asszony, hölgyek
  it: donne, donna, ragazze, femminile, ragazza
  lt: moterys, moteris, mergaitės, mergina, mergaičių
  lv: sievietes, sieviete, meitenes, sieviešu
  mt: nisa, mara, tfajliet
  nl: vrouwen, vrouw, meisjes, vrouwelijk, ?dames, meisje
  pl: kobiety, kobieta, dziewczęta, dziewczyna
  pt: mulheres, mulher, raparigas, feminino, moças
  ro: femei, femeie, fete, fată, feminin
  sk: ženy, žena, dievčatá, dievča, ženský, žien
  sl: ženske, ženska, dekleta, dekle, punca
  sv: kvinnor, kvinna, flickor, tjejer
  see: gender equality, population

men:
  bg: мъже, мъж, момчета, мъжки
  cs: muži, muž, chlapci, kluk, kluci
  da: mænd, mand, drenge, herrer
  de: Männer, Mann, Jungen, männlich, Herren
  el: άνδρες, άνδρας, αγόρια
  en: men, ?man, boys, male
  es: hombres, hombre, varones, masculino, chicos
  et: mehed, mees, poisid, meeste
  fi: miehet, mies, pojat, miesten, poika, herra
  fr: hommes, homme, garçons
  ga: fir, ?fear, buachaillí, buachaill
  hr: muškarci, muškarac, dječaci, dečko, muški
  hu: férfiak, férfi, fiúk, fiú
  it: uomini, uomo, ragazzi, maschi, ragazzo
  lt: vyrai, vyras, berniukai
  lv: vīrieši, vīrietis, zēni
  mt: irġiel, raġel, subien
  nl: mannen, ?man, jongens, mannelijk, heren, jongen
  pl: mężczyźni, mężczyzna, chłopcy, chłopak, ojciec, ojca
  pt: homens, homem, rapazes, masculino
  ro: bărbați, bărbat, băieți, băiat, masculin
  sk: muži, muž, chlapci, chlapec
  sl: moški, fantje, fant
  sv: män, ?man, pojkar, killar, herrar
  see: gender equality, population

housing benefit:
  bg: помощ за наем, помощ за жилище
  cs: příspěvek na nájem, doplatek na bydlení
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
  sk: dávka na bývanie, podpora nájomného bývania
  sl: subvencija najemnine
  sv: bostadsbidrag, bostadstillägg
  see: housing, social benefits, rent

LGBTI people:
  bg: ЛГБТИ, ЛГБТ, гей, лесбийка, прайд, транс
  cs: LGBT, LGBTI, registrované partnerství, gay, lesba, duhový, transgender
  da: LGBT, LGBTI, homoseksuel, lesbisk, bøsse, transkønnet, queer
  de: LGBTI, LSBTI, queer, LGBT, schwul, lesbisch, trans
  el: ΛΟΑΤΚΙ, ΛΟΑΤ, γκέι, ομοφυλόφιλος
  en: LGBTI, LGBT, LGBTQ, sexual orientation, gay, lesbian, transgender
  es: LGTBI, LGBTI, orientación sexual, gay, homosexual, transexual, trans
  et: LGBT, LGBTI, homo, samasooline, lesbi, samasoolise
  fi: LGBT, sateenkaariperhe, seksuaalivähemmistöt, homo, lesbo, trans, queer
  fr: LGBT, LGBTI, orientation sexuelle, gay, homosexuel, transgenre, LGBTQ
  ga: LADT, LADTI, aerach, leispiach
  hr: LGBT, LGBTI, životno partnerstvo, gej, lezbijka, istospolni
  hu: LMBT, LMBTQI, ?meleg, leszbikus, transznemű, queer, LMBTQ
  it: LGBT, LGBTI, orientamento sessuale, gay, omosessuale, transgender, LGBTQ
  lt: LGBT, LGBTI, gėjus, homoseksualus, tos pačios lyties
  lv: LGBT, LGBTI, gejs, viendzimuma, lesbiete, lesbiešu
  mt: LGBT, LGBTIQ, gay, omosesswali
  nl: lhbti, lhbt, LGBT, homo, lesbisch, transgender, queer
  pl: LGBT, LGBTI, gej, lesbijka, tęczowy, transpłciowy, lesbijek
  pt: LGBTI, LGBT, orientação sexual, gay, homossexual, transexual, LGBTQ
  ro: LGBT, LGBTI, gay, homosexual, transgender, LGBTQ
  sk: LGBT, LGBTI, gay, lesba, dúhový, transrodový
  sl: LGBT, LGBTI, gej, lezbijka, mavrica, istospolni
  sv: hbtq, hbtqi, LGBT, gay, lesbisk, queer, homosexuell
  see: gender equality, discrimination

seniors' centre:
  bg: клуб на пенсионера, дневен център за възрастни
  cs: klub seniorů, klub důchodců
  da: seniorcenter, aktivitetscenter, seniorcentre, aktivitetscentre
  de: Seniorenzentrum, Seniorentreff, Begegnungsstätte
  el: ΚΑΠΗ, λέσχη φιλίας
  en: seniors' centre, senior club, day centre
  es: centro de mayores, hogar del jubilado, hogares del jubilado
  et: päevakeskus, eakate päevakeskus
  fi: seniorikeskus, eläkeläiskerho, päiväkeskus, seniorikeskuksen, päiväkeskuksen
  fr: club seniors, foyer restaurant, club du troisième âge
  ga: ionad do sheanóirí, ionad lae
  hr: klub umirovljenika, dnevni centar
  hu: nyugdíjasklub, idősek klubja
  it: centro anziani, centro diurno anziani
  lt: dienos centras, senjorų klubas
  lv: senioru klubs, dienas centrs
  mt: ċentru tal-anzjani, ċentru ta' matul il-jum
  nl: ouderensoos, dagopvang ouderen, seniorencentrum, seniorencentra, dienstencentrum, dienstencentra
  pl: klub seniora, dom dziennego pobytu
  pt: centro de dia, centro de convívio
  ro: clubul pensionarilor, centru de zi
  sk: denné centrum, klub dôchodcov
  sl: dnevni center aktivnosti, društvo upokojencev
  sv: träffpunkt för äldre, seniorträff, dagverksamhet
  see: older people, community centre

photography:
  bg: фотограф, фотографско студио, фотоапарат, сватбен фотограф
  cs: fotografování, fotograf, focení, fotoaparát, svatební fotograf, fotoaparátu
  da: fotograf, fotografering, kamera, fotostudie, bryllupsfotograf
  de: Fotograf, Fotokunst, Fotografin, Fotostudio, ?Kamera
  el: φωτογράφιση, φωτογράφος, φωτογράφος γάμου
  en: photography, photographer, photographers, ?camera
  es: fotógrafo, arte fotográfico, cámara de fotos, cámara fotográfica
  et: fotograafia, fotograaf, pulmafotograaf, fotosessioon
  fi: valokuvaus, valokuvaaja, kamera, hääkuvaaja, valokuvata, valokuvauksen
  fr: photographe, art photographique, photographes, appareil photo
  ga: grianghrafadóireacht, grianghrafadóir, grianghrafadóirí, grianghrafadóra
  hr: fotografiranje, fotograf, fotoaparat, fotograf za vjenčanje
  hu: fotózás, fényképész, fotográfus, fényképezés, fényképezőgép, esküvői fotós, fotós
  it: fotografo, arte fotografica, fotografi, macchina fotografica
  lt: fotografavimas, fotografas, fotosesija, fotoaparatas
  lv: fotografēšana, fotogrāfs, fotosesija
  mt: fotografija, fotografu, photographer
  nl: fotografie, fotograaf, fotograferen, fotostudio, camera
  pl: fotografowanie, fotograf, fotografowie, aparat fotograficzny, sesja zdjęciowa
  pt: fotógrafo, arte fotográfica, fotógrafos, câmara fotográfica, máquina fotográfica
  ro: fotograf, artă fotografică, fotografi, aparat foto
  sk: fotografovanie, fotograf, fotenie, fotoaparát, svadobný fotograf
  sl: fotografiranje, fotograf, fotoaparat, poročni fotograf
  sv: fotografering, fotograf, fotostudio, kamera, bröllopsfotograf
  see: photo, art

gift:
  bg: подарък, подаръци, ваучер за подарък
  cs: dárek, dárky, dárkový poukaz
  da: gaver, gavekort
  de: Geschenk, Geschenke, Geschenkgutschein, Geschenkkarte
  el: δώρο, δώρα, δωροκάρτα
  en: gift, gifts, gift card, gift voucher
  es: regalo, regalos, tarjeta regalo
  et: kingitus, kingitused, kinkekaart
  fi: lahja, lahjat, lahjakortti
  fr: cadeau, cadeaux, carte cadeau, chèque-cadeau
  ga: bronntanas, bronntanais, cárta bronntanais
  hr: poklon, pokloni, poklon bon
  hu: ajándék, ajándékok, ajándékutalvány
  it: regalo, regali, buono regalo
  lt: dovana, dovanos, dovanų kuponas
  lv: dāvana, dāvanas, dāvanu karte
  mt: rigal, rigali
  nl: cadeau, cadeaus, geschenk, cadeaubon
  pl: prezent, prezenty, upominek, karta podarunkowa
  pt: prenda, prendas, cartão-presente, ?presente
  ro: cadou, cadouri, card cadou
  sk: darček, darčeky, darčeková poukážka
  sl: darilo, darila, darilni bon
  sv: present, presenter, presentkort
  see: retail, online shop
