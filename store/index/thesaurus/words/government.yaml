# Government: administration, elections, procurement, municipal services, education, science, social services.

public administration:
  general: true
  bg: публична администрация, държавна администрация, администрация
  cs: veřejná správa, státní správa, správa státu
  da: offentlig forvaltning, offentlig administration, myndighed, det offentlige, forvaltning, offentlig sektor
  de: öffentliche Verwaltung, Verwaltung, Behörde, ?Amt, Amtsweg
  el: δημόσια διοίκηση, διοίκηση, κράτους υπηρεσίες
  en: public administration, public sector, public authority, public bodies, government agency
  es: administración pública, sector público, administración, administraciones públicas, organismo público, Administración General, entidades públicas
  et: avalik haldus, avalik sektor, avalik halduskorraldus, avalikud asutused, riigiasutus, ametiasutus, riigiasutused
  fi: julkishallinto, julkinen hallinto, viranomainen, virasto, julkinen sektori, julkishallinnon, viranomaisen
  fr: administration publique, secteur public, administrations, collectivités
  ga: riarachán poiblí, earnáil phoiblí, seirbhís phoiblí stáit, comhlacht poiblí, comhlachtaí poiblí
  hr: javna uprava, državna uprava, uprava, državna tijela
  hu: közigazgatás, közszféra, hivatal, állami szerv, hatóság, közszférák
  it: pubblica amministrazione, settore pubblico, PA, amministrazione, enti pubblici, amministrazioni pubbliche, ente pubblico
  lt: viešasis administravimas, viešasis sektorius, valstybės institucijos, valdžios įstaiga, valstybinės įstaigos
  lv: valsts pārvalde, publiskā pārvalde, publiskais sektors, iestāde, iestāžu
  mt: amministrazzjoni pubblika, settur pubbliku, entitajiet tal-gvern, dipartiment tal-gvern
  nl: openbaar bestuur, overheid, publieke sector, overheidsdiensten, overheidsinstantie
  pl: administracja publiczna, sektor publiczny, administracja, urząd, urzędy
  pt: administração pública, setor público, administração, entidades públicas, organismos públicos, serviços do Estado, administrações
  ro: administrație publică, sector public, autorități publice, instituții publice, instituție publică
  sk: verejná správa, štátna správa, úrady, štátne orgány
  sl: javna uprava, javni sektor, uprava, državna uprava, državni organi
  sv: offentlig förvaltning, offentlig sektor, myndighet, förvaltning, offentliga myndigheter
  see: government, municipality, public service

government:
  bg: правителство, министерски съвет, правителствен, премиер
  cs: vláda, vládní, premiér
  da: regering, statsminister, statsministeriet
  de: Regierung, Bundesregierung, Landesregierung, Kanzler, Kabinett
  el: κυβέρνηση, κυβερνητικός, πρωθυπουργός, υπουργικό συμβούλιο
  en: government, governments, ?cabinet, prime minister
  es: gobierno, gobiernos, gubernamental, consejo de ministros
  et: valitsus, peaminister
  fi: hallitus, valtioneuvosto, pääministeri, hallituksen
  fr: gouvernement, gouvernements, gouvernemental, premier ministre
  ga: rialtas, rialtais, Taoiseach
  hr: vlada, vladin, premijer
  hu: kormány, kormányzat, miniszterelnök, kormányrendelet, kabinet, kormányzatok, kormányrendeletek
  it: governo, presidenza del consiglio
  lt: vyriausybė, premjeras, vyriausybinis
  lv: valdība, premjers, ministru kabinets
  mt: gvern, prim ministru, kabinett
  nl: regering, kabinet, rijksoverheid, premier, Vlaamse regering
  pl: rząd, Rada Ministrów
  pt: governo, governamental, conselho de ministros
  ro: guvern, guvernul, guvernamental, ?executiv
  sk: vláda, vládny, premiér
  sl: vlada, vladni, premier
  sv: regering, statsminister, regeringskansliet, ministrar
  see: public administration, ministry, parliament

ministry:
  bg: министерство, министър, министри, министерски
  cs: ministerstvo, ministr, ministerský, ministerstev
  da: ministerium, minister, ministerier, ministre, departement
  de: Ministerium, Minister, Ministerien, Bundesministerium
  el: υπουργείο, υπουργός
  en: ministry, minister, government department
  es: ministerio, ministro, consejería
  et: ministeerium, minister, ministrid
  fi: ministeriö, ministeri
  fr: ministère, ministre
  ga: aireacht, ?aire, roinn rialtais, aireachtaí, ranna rialtais, roinn stáit, aireachta
  hr: ministarstvo, ministar, ministri, ministrica, ministarstava
  hu: minisztérium, miniszter, minisztériumok, államtitkárság
  it: ministero, ministro
  lt: ministerija, ministras
  lv: ministrija, ministrs
  mt: ministeru, ministru
  nl: ministerie, minister, ministeries, ?departement, staatssecretaris
  pl: ministerstwo, minister, ministra, ?resort
  pt: ministério, ministro, secretaria de Estado
  ro: minister, ministru, ministere, miniștri
  sk: ministerstvo, minister, ministri, rezort
  sl: ministrstvo, minister, ministra, ministrica, ministrski, ministrstev
  sv: departement, ministerium, minister, departementet, statsråd
  see: government

municipality:
  general: true
  bg: община, общински, местна власт, местно самоуправление
  cs: obec, obecní, městský úřad, obce, samospráva, municipalita
  da: kommune, kommunal, kommunalt
  de: Gemeinde, Kommune, kommunal, Stadtverwaltung
  el: δήμος, δημοτικός, ΟΤΑ, τοπική αυτοδιοίκηση
  en: municipality, municipal, local authority, local government, local council, ?council, commune
  es: municipio, ayuntamiento, municipal, concello, entidad local
  et: omavalitsus, kohalik omavalitsus, vald, vallad, KOV, vallavalitsus
  fi: kunta, kunnallinen, kuntien, kunnallisen
  fr: commune, municipalité, municipal, collectivité locale, collectivités territoriales
  ga: bardas, údarás áitiúil, rialtas áitiúil, comhairle contae, comhairlí contae, bardais
  hr: općina, općinski, lokalna samouprava, lokalna uprava, jedinica lokalne samouprave
  hu: önkormányzat, önkormányzati, település, helyhatóság
  it: comune, municipio, comunale, ente locale, enti locali, amministrazione comunale
  lt: savivaldybė, savivaldybės, savivalda
  lv: pašvaldība, novads, pagasta pārvalde
  mt: muniċipalità, kunsill lokali, gvern lokali, lokalità u kunsill
  nl: gemeente, gemeentelijk, gemeentes, gemeentebestuur
  pl: gmina, gminny, samorząd
  pt: município, câmara municipal, autarquia, câmaras municipais, municipal, prefeitura, municipais
  ro: comună, municipiu, primărie, administrație locală, primării, primăria, comunal
  sk: obec, obecný úrad, samospráva, obecný, obce, miestna samospráva
  sl: občina, občinski, lokalna samouprava, župani in občine
  sv: kommun, kommunal, kommunalt
  see: public administration, city council, city

city council:
  bg: общински съвет, общински съветник, общински съветници, сесия на съвета
  cs: zastupitelstvo, zastupitel, rada města, radní, zastupitelstev
  da: byråd, kommunalbestyrelse, byrådsmedlem, byrådsmøde, kommunalpolitiker, borgerrepræsentation
  de: Gemeinderat, Stadtrat, Ratssitzung, Stadtverordnetenversammlung, Gemeindevertretung, Kreistag
  el: δημοτικό συμβούλιο, δημοτικοί σύμβουλοι
  en: city council, town council, councillor, council meeting, local councillor
  es: pleno municipal, concejal, consejo municipal, concejalía, ?plenos
  et: volikogu, linnavolikogu, vallavolikogu
  fi: kunnanvaltuusto, kaupunginvaltuusto, valtuutettu, valtuusto, kunnanhallitus, kaupunginhallitus, kunnanhallituksen
  fr: conseil municipal, conseiller municipal, conseillers municipaux, élu municipal, élus
  ga: comhairle cathrach, comhairleoir, comhairleoirí, comhairleora
  hr: gradsko vijeće, općinsko vijeće, vijećnik, gradska skupština, sjednica vijeća
  hu: képviselő-testület, közgyűlés, önkormányzati képviselő, képviselő-testületi ülés, testületi ülés, városi közgyűlés, képviselő-testületek
  it: consiglio comunale, consigliere comunale, giunta comunale, consiglieri comunali, ?giunta
  lt: savivaldybės taryba, miesto taryba, tarybos nariai, tarybos posėdis, tarybos posėdžio
  lv: ?dome, pilsētas dome, domes sēde, domes deputāti, novada domes sēde, domes sēžu
  mt: kunsill tal-belt, kunsillier
  nl: gemeenteraad, raadslid, raadsvergadering, gemeenteraadslid, raadsstukken, wethouder, raadsleden
  pl: rada miasta, rada gminy, radny, urząd gminy, sesja rady
  pt: assembleia municipal, vereador, conselho municipal, vereação, assembleias municipais, reunião de câmara
  ro: consiliu local, consilier local, consilii locale, ședință de consiliu
  sk: mestské zastupiteľstvo, obecné zastupiteľstvo, poslanec zastupiteľstva, zastupiteľstvo, poslanci mesta
  sl: občinski svet, mestni svet, občinski svetnik, svetniki, seja občinskega sveta
  sv: kommunfullmäktige, kommunstyrelse, stadsfullmäktige, fullmäktige, kommunpolitiker, nämnd
  see: municipality, mayor

mayor:
  bg: кмет, кметски
  cs: starosta, primátor, starostka, starostek
  da: borgmester, borgmestre, overborgmester
  de: Bürgermeister, Oberbürgermeister, Bürgermeisterin
  el: δήμαρχος
  en: mayor, lord mayor
  es: alcalde, alcaldesa, alcaldía
  et: linnapea, vallavanem
  fi: pormestari, kaupunginjohtaja, kunnanjohtaja
  fr: maire, maires, maire adjoint
  ga: méara
  hr: gradonačelnik, načelnik općine, gradonačelnici, načelnik, župan, načelnici
  hu: polgármester, főpolgármester
  it: sindaco, sindaci, sindaca, vicesindaco
  lt: meras
  lv: mērs, domes priekšsēdētājs
  mt: sindku
  nl: burgemeester
  pl: burmistrz, prezydent miasta, wójt, ?prezydent, wójtowie, burmistrzowie, wójci
  pt: presidente da câmara, prefeito, autarca
  ro: primar, primari, primarul, viceprimar, primăriță
  sk: starosta, primátor, starostka, starostovia
  sl: župan, županja
  sv: borgmästare, kommunalråd, kommunstyrelsens ordförande
  see: municipality, city council

parliament:
  bg: парламент, народно събрание, народен представител, НС, депутат, парламентарен, парламентарни
  cs: parlament, poslanecká sněmovna, poslanec, sněmovna, poslanci, parlamentní, poslaneckých sněmoven
  da: parlament, folketing, folketingsmedlem, Christiansborg
  de: Parlament, Bundestag, Landtag, Abgeordneter, Nationalrat, Plenum
  el: κοινοβούλιο, βουλή, βουλευτής, Βουλή των Ελλήνων, γερουσία
  en: parliament, member of parliament, parliamentary debate, MP, parliamentary, MPs, senate
  es: parlamento, congreso de los diputados, diputado, senado, cortes generales, senador
  et: parlament, riigikogu, parlamendiliige, saadik, parlamendi
  fi: eduskunta, parlamentti, kansanedustaja, eduskuntaryhmä
  fr: parlement, assemblée nationale, député, sénat, sénateur
  ga: parlaimint, oireachtas, teachta dála, TD, an Dáil, Seanad
  hr: parlament, sabor, zastupnik, zastupnici, saborski, parlamentarni
  hu: parlament, országgyűlés, országgyűlési képviselő, képviselő, parlamenti
  it: parlamento, camera dei deputati, deputato, senato, senatore, parlamentare
  lt: parlamentas, seimas, seimo narys
  lv: parlaments, saeima, deputāts
  mt: parlament, membru parlamentari, deputat
  nl: parlement, tweede kamer, kamerlid, Eerste Kamer, parlementslid, Kamerleden, Kamerstukken
  pl: parlament, sejm, poseł, posła, posłowie, senat, parlamentarny
  pt: parlamento, assembleia da república, deputado, senado
  ro: parlament, camera deputaților, deputat, senat, parlamentar
  sk: parlament, národná rada, poslanec, NR SR, poslanci, parlamentný
  sl: parlament, državni zbor, poslanec, poslanci, parlamentarni
  sv: parlament, riksdag, riksdagsledamot, riksdagsman
  see: government, election, political party

election:
  bg: избори, изборен резултат, изборен, вот, парламентарни избори, изборни
  cs: volby, výsledky voleb, volební, voleb, volby do sněmovny
  da: valg, valgresultat, folketingsvalg, kommunalvalg, EU-valg, valgdag
  de: Wahl, Wahlergebnis, Bundestagswahl, Kommunalwahl, Landtagswahl, Europawahl
  el: εκλογές, εκλογικά αποτελέσματα, εκλογικός, βουλευτικές εκλογές, υποψήφιος, υποψήφιοι
  en: election, election results, ?candidate, electoral
  es: elecciones, resultados electorales, electoral, ?candidatos, elecciones municipales, comicios
  et: valimised, valimistulemused, valimine, valimistulemus
  fi: vaalit, vaalitulos, eduskuntavaalit, kuntavaalit, vaalitulokset, presidentinvaalit
  fr: élection, résultats électoraux, électoral, ?candidat, élections municipales
  ga: toghchán, torthaí toghcháin, toghcháin, olltoghchán, olltoghcháin
  hr: izbori, izborni rezultati, izborni, parlamentarni izbori
  hu: választás, választási eredmény, önkormányzati választás, voks
  it: elezioni, risultati elettorali, elettorale, ?candidati, elezioni comunali
  lt: rinkimai, rinkimų rezultatai, VRK
  lv: vēlēšanas, vēlēšanu rezultāti
  mt: elezzjoni, riżultati elettorali
  nl: verkiezing, verkiezingen, verkiezingsuitslag, ?kiezen, gemeenteraadsverkiezingen, Kamerverkiezingen
  pl: wybory, wyniki wyborów, wyborczy, wyniki głosowania
  pt: eleição, eleições, resultados eleitorais, eleições autárquicas, candidatos, legislativas, eleitoral
  ro: alegeri, rezultate alegeri, electoral, alegeri locale, candidați, alegeri prezidențiale
  sk: voľby, výsledky volieb, volebný, volieb
  sl: volitve, volilni izidi, volilni, volitev, državnozborske volitve
  sv: ?val, valresultat, riksdagsval, kommunalval, valet, EU-val, valresultaten
  see: vote, polling station, political party

vote:
  bg: гласуване, гласувам, ?глас, гласоподавател
  cs: hlasování, hlasovat, volič, ?hlas
  da: ?stemme, afstemning, vælger, stemmeseddel, stemmesedler
  de: ?Stimme, abstimmen, Abstimmung, Wähler, Stimmabgabe
  el: ψήφος, ψηφοφορία, ψηφίζω, ψηφοφόρος
  en: vote, to vote, voting, voter, register to vote
  es: voto, votar, votación, votante, censo electoral, elector
  et: hääletamine, hääletama, valija, hääletus, hääled, hääletamise
  fi: äänestys, äänestää, äänestäjä, äänestyksen
  fr: vote, voter, scrutin, électeur, liste électorale
  ga: vóta, vótáil, vótálaí, vótaí, clár toghthóirí, vótála
  hr: glasovanje, glasovati, glasač, birač, ?glas
  hu: szavazás, szavazat, szavazni, választópolgár, szavazatok, szavazólap, választók
  it: voto, votare, votazione, elettore, tessera elettorale, scrutinio
  lt: balsavimas, balsuoti, rinkėjas
  lv: balsojums, balsot, vēlētājs, balsošana, balsis
  mt: vot, votazzjoni, votant, ivvota
  nl: ?stem, ?stemmen, ?stemming, kiezer, stembiljet, stemmen uitbrengen
  pl: głosowanie, głosować, wyborca, ?głos, frekwencja wyborcza, głosów
  pt: voto, votar, votação, eleitor, recenseamento eleitoral, votações
  ro: vot, a vota, votare, alegător, votez, voturi
  sk: hlasovanie, hlasovať, volič, ?hlas
  sl: glasovanje, glasovati, volivec, ?glas, volivci, glasovi
  sv: ?röst, rösta, omröstning, väljare, röstning, röstkort
  see: election, referendum

polling station:
  bg: избирателна секция, избирателен район, къде гласувам
  cs: volební místnost, volební okrsek, kde volit, volební komise
  da: valgsted, afstemningssted, valgkreds, stemme ved valg
  de: Wahllokal, Wahlkreis, Wahlbezirk, Wahlbüros
  el: εκλογικό τμήμα, εκλογική περιφέρεια
  en: polling station, polling place, constituency, electoral district
  es: colegio electoral, mesa electoral, circunscripción electoral
  et: valimisjaoskond, valimisringkond, valimisjaoskonnad, valimisringkonna
  fi: äänestyspaikka, äänestysalue, vaalipiiri, ennakkoäänestys, ennakkoäänestyksen
  fr: bureau de vote, circonscription électorale, ?circonscription
  ga: stáisiún vótaíochta, toghcheantar, dáilcheantar
  hr: biračko mjesto, izborna jedinica, gdje glasati
  hu: szavazóhelyiség, szavazókör, választókerület, szavazókörök, hol szavazhatok, választókerületek
  it: seggio elettorale, sezione elettorale, collegio elettorale, ?seggi
  lt: balsavimo apylinkė, rinkimų apylinkė, rinkimų apygarda
  lv: vēlēšanu iecirknis, vēlēšanu apgabals
  mt: post tal-votazzjoni, distrett elettorali
  nl: stembureau, stemlokaal, kieskring, stembureaus
  pl: lokal wyborczy, obwód głosowania, okręg wyborczy, gdzie głosować, komisja wyborcza
  pt: assembleia de voto, mesa de voto, círculo eleitoral, secção de voto
  ro: secție de votare, circumscripție electorală, secția de vot
  sk: volebná miestnosť, volebný okrsok, volebný obvod, kde voliť, volebná komisia
  sl: volišče, volilni okraj, volilna enota, kje volim
  sv: vallokal, röstningslokal, valdistrikt, valkrets, röstlokal, förtidsröstning
  see: election, vote

political party:
  bg: политическа партия, партии
  cs: politická strana, strana politická
  da: politisk parti, partier
  de: politische Partei, Partei, CDU, SPD
  el: πολιτικό κόμμα, κόμμα
  en: political party, ?party, politics
  es: partido político, ?partido, ?partidos
  et: erakond, poliitiline partei, erakonnad, partei
  fi: puolue, poliittinen puolue, kokoomus, kokoomuksen
  fr: parti politique, ?politique
  ga: páirtí polaitiúil, páirtithe polaitiúla, páirtí
  hr: politička stranka, stranke
  hu: politikai párt, párt, pártlista
  it: partito politico, partito, partiti
  lt: politinė partija, partija
  lv: politiskā partija, partija
  mt: partit politiku, partit, PL, PN
  nl: politieke partij, ?partijen, ?politiek, VVD
  pl: partia polityczna, ?partie, ugrupowanie, komitety wyborcze
  pt: partido político, partido, partidos
  ro: partid politic, ?partide
  sk: politická strana
  sl: politična stranka, stranke v parlamentu
  sv: politiskt parti, partier
  see: election, parliament

referendum:
  bg: референдум, допитване
  cs: referendum
  da: folkeafstemning
  de: Volksabstimmung, Volksentscheid, Referendum, Bürgerentscheid
  el: δημοψήφισμα
  en: referendum, plebiscite
  es: referéndum, consulta popular
  et: rahvahääletus, referendum, rahvahääletused
  fi: kansanäänestys, kansanäänestyksen
  fr: référendum
  ga: reifreann, reifrinn
  hr: referendum
  hu: népszavazás, referendum, referendumok
  it: referendum
  lt: referendumas
  lv: referendums, tautas nobalsošana
  mt: referendum
  nl: referendum, volksraadpleging
  pl: referendum, referenda
  pt: referendo, referendos
  ro: referendum, referendumuri
  sk: referendum
  sl: referendum
  sv: folkomröstning
  see: vote, election

public procurement:
  bg: обществени поръчки, обществена поръчка, ЗОП, АОП
  cs: veřejné zakázky, veřejná zakázka, zakázky, zadávání zakázek, veřejných zakázek
  da: offentligt indkøb, offentlige indkøb, ?udbud, udbudslov, SKI, SKI-aftale, offentlige udbud
  de: öffentliche Beschaffung, Vergabe, öffentlicher Auftrag, Beschaffung, Vergaberecht, Vergabestelle, VgV, Vergabeverfahren
  el: δημόσιες συμβάσεις, δημόσιες προμήθειες, δημόσια σύμβαση, ΕΣΗΔΗΣ, ΚΗΜΔΗΣ
  en: public procurement, procurement, public contracts, public tenders, government contracts, public purchasing
  es: contratación pública, compras públicas, contratos públicos, contratación del sector, PLACSP, perfil del contratante, contratación administrativa, contratos mayores
  et: riigihange, riigihanked, hange, hanked, hankija, hankeleping
  fi: julkinen hankinta, julkiset hankinnat, hankinta, hankintalaki, kilpailutus, hankintalain, kilpailutuksen
  fr: marché public, marchés publics, commande publique, achats publics, code des marchés, BOAMP, DCE
  ga: soláthar poiblí, conarthaí poiblí, soláthar, eTenders, conarthaí rialtais
  hr: javna nabava, nabava javna, EOJN, zakon o nabavi, javno naručivanje
  hu: közbeszerzés, közbeszerzési törvény, közbeszerzési eljárás
  it: appalti pubblici, appalto pubblico, contratti pubblici, appalti, MEPA, Consip, codice appalti
  lt: viešieji pirkimai, viešasis pirkimas, viešųjų pirkimų, CVP IS, VPT
  lv: publiskais iepirkums, iepirkums, EIS, IUB
  mt: akkwist pubbliku, kuntratti pubbliċi, ePPS, kuntratti tal-gvern
  nl: overheidsopdracht, openbare aanbesteding, inkoop overheid, aanbestedingswet
  pl: zamówienia publiczne, zamówienie publiczne, PZP, prawo zamówień publicznych
  pt: contratação pública, contratos públicos, compras públicas, base.gov, código dos contratos públicos
  ro: achiziții publice, achiziție publică, SEAP, SICAP, licitații publice, achiziții
  sk: verejné obstarávanie, verejná zákazka, obstarávanie, zákazky, ÚVO, verejných zákaziek
  sl: javno naročilo, javna naročila, javno naročanje, enaročanje
  sv: offentlig upphandling, upphandling, upphandla, LOU, ramavtalsupphandling
  see: call for tenders, contract award

call for tenders:
  bg: търг, покана за оферти, тръжна процедура, тендер, тръжен
  cs: výběrové řízení, zadávací řízení, tendr, výběrová řízení, výběrko
  da: udbudsbekendtgørelse, licitation, udbudsmateriale, udbudsopslag, EU-udbud, afgive tilbud, udbudsportal
  de: Ausschreibung, Vergabebekanntmachung, ?Submission, ?Tender
  el: διαγωνισμός, προκήρυξη διαγωνισμού, πρόσκληση υποβολής προσφορών, προκήρυξη, πρόσκληση ενδιαφέροντος
  en: call for tenders, tender, tender notice, invitation to tender, RFP, request for proposal
  es: licitación, concurso público, ?pliego, licitaciones, pliego de condiciones
  et: hanketeade, pakkumiskutse, hankemenetlus, hanketeated, pakkumuse esitamine
  fi: tarjouspyyntö, tarjouskilpailu, hankintailmoitus, tarjouspyynnöt, kilpailuttaa, Hilma, hankintailmoitukset
  fr: appel d'offres, avis de marché, AO, consultation des entreprises, soumissionner
  ga: glao ar thairiscintí, tairiscint, fógra tairisceana, tairiscintí
  hr: natječaj, poziv na nadmetanje, javno nadmetanje, tender, nadmetanje
  hu: ajánlati felhívás, tender, ajánlattételi felhívás, versenytárgyalás, EKR-hirdetmény, pályázatot kiírni
  it: gara d'appalto, bando di gara, ?gara, gare pubbliche, ?bando, ?bandi
  lt: ?konkursas, kvietimas teikti pasiūlymus, pirkimo skelbimas, pirkimo konkursas, viešieji konkursai
  lv: iepirkuma konkurss, iepirkuma paziņojums, konkurss, cenu aptauja
  mt: sejħa għall-offerti, offerta pubblika, tender, tenders, offerti pubbliċi
  nl: aanbesteding, aankondiging van opdracht, tender, TenderNed, inschrijven op tender
  pl: przetarg, ogłoszenie o zamówieniu, SWZ, ogłoszenia o przetargach
  pt: concurso público, anúncio de concurso, caderno de encargos, licitação, licitações, ?concurso
  ro: licitație, cerere de oferte, anunț de participare
  sk: ?súťaž, verejná súťaž, tender, výberové konanie, tendre, obstarávateľ
  sl: javni razpis, razpis, razpisna dokumentacija, razpisni, tender, natečaj
  sv: anbudsinfordran, anbud, upphandlingsannons, lämna anbud, pågående upphandlingar, anbudsgivning
  see: public procurement

contract award:
  bg: възлагане на поръчка, обявление за възложена поръчка
  cs: zadání zakázky, vítězný dodavatel
  da: kontrakttildeling, ordretildeling
  de: ?Zuschlag, Auftragsvergabe, vergebene Aufträge
  el: ανάθεση σύμβασης, κατακύρωση, απευθείας ανάθεση, αναθέσεις
  en: contract award, award notice, awarded contracts, winning bidder
  es: adjudicación, contratos adjudicados, adjudicatario, adjudicaciones, contrato menor
  et: hankelepingu sõlmimine, hankija otsus, hanke võitja
  fi: hankintapäätös, jälki-ilmoitus, hankintapäätöksen, jälki-ilmoituksen
  fr: attribution de marché, avis d'attribution, marché attribué, titulaire du marché
  ga: dámhachtain conartha, fógra dámhachtana
  hr: dodjela ugovora, odluka o odabiru
  hu: szerződés odaítélése, nyertes ajánlattevő
  it: aggiudicazione, ?affidamento, contratti aggiudicati, affidamento diretto, ?affidamenti, appalto aggiudicato
  lt: pirkimo laimėtojas, sudarytos pirkimo sutartys
  lv: līguma slēgšanas tiesību piešķiršana, iepirkuma rezultāti
  mt: għoti ta' kuntratt
  nl: ?gunning, gegunde opdracht
  pl: udzielenie zamówienia, wybór oferty
  pt: adjudicação, contratos adjudicados, ajuste direto, adjudicações, adjudicatário
  ro: atribuirea contractului, atribuire contract, achiziție directă, anunț de atribuire, contracte atribuite
  sk: zadanie zákazky, úspešný uchádzač
  sl: oddaja naročila, izbrani ponudnik
  sv: tilldelning av kontrakt, tilldelningsbeslut
  see: public procurement, call for tenders

public service:
  bg: обществена услуга, административна услуга
  cs: veřejná služba, veřejné služby, veřejných služeb
  da: offentlig service, offentlige tjenester, velfærd, offentlige ydelser
  de: öffentliche Dienstleistung, Verwaltungsleistung, Daseinsvorsorge
  el: δημόσια υπηρεσία, δημόσιες υπηρεσίες, υπηρεσίες πολιτών, υπηρεσία δήμου
  en: public service, public services
  es: servicio público, servicios públicos
  et: avalik teenus, avalikud teenused
  fi: julkinen palvelu, julkiset palvelut
  fr: service public, services publics
  ga: seirbhís phoiblí, seirbhísí poiblí
  hr: javna usluga, javne usluge
  hu: közszolgáltatás
  it: servizio pubblico, servizi pubblici
  lt: viešoji paslauga, viešosios paslaugos, paslaugos gyventojams
  lv: publiskais pakalpojums, publiskie pakalpojumi, pakalpojumi iedzīvotājiem
  mt: servizz pubbliku, servizzi pubbliċi
  nl: openbare dienst, publieke dienstverlening, publieke dienst
  pl: usługa publiczna, usługi publiczne
  pt: serviço público, serviços públicos
  ro: serviciu public, servicii publice
  sk: verejná služba, verejné služby, verejných služieb
  sl: javna storitev, javne storitve
  sv: offentlig tjänst, offentliga tjänster, samhällsservice
  see: public administration, e-government, citizen service office

e-government:
  bg: електронно управление, електронно правителство, електронни услуги, е-управление, е-услуги, електронно подаване, е-правителство
  cs: egovernment, elektronická veřejná správa, portál občana, online úřad, e-government
  da: digital forvaltning, digital selvbetjening, borger.dk, digital kommune, offentlig digitalisering
  de: E-Government, digitale Verwaltung, Onlinezugangsgesetz, OZG, Online-Verwaltung, digitale Behörde, Behördengänge online
  el: ηλεκτρονική διακυβέρνηση, ψηφιακή διακυβέρνηση, gov.gr, ψηφιακό κράτος, e-government
  en: e-government, digital government, online public services, egovernment, online government services, government online
  es: administración electrónica, sede electrónica, gobierno digital, trámites online, trámites en línea, carpeta ciudadana, administración digital
  et: e-riik, e-valitsus, e-teenused, eesti.ee, digiriik, riigiportaal, e-riigi
  fi: sähköinen hallinto, sähköinen asiointi, Suomi.fi, sähköiset palvelut, asioi verkossa
  fr: administration électronique, administration numérique, démarches en ligne, démarche administrative, dématérialisation administrative, e-administration
  ga: ríomhrialtas, rialtas digiteach, gov.ie, MyGovID, seirbhísí rialtais, ríomhrialtais
  hr: e-uprava, e-građani, digitalna uprava, eGrađani, online uprava, eUprava
  hu: e-kormányzat, elektronikus ügyintézés, online ügyintézés, ügyintézés, digitális állampolgárság, e-kormányzatok
  it: amministrazione digitale, governo elettronico, servizi online, PA digitale, e-government, servizi online PA
  lt: e. valdžia, elektroninė valdžia, elektroninės paslaugos, e. paslaugos, elektroniniai valdžios vartai, epaslaugos.lt
  lv: e-pārvalde, e-pakalpojumi, latvija.lv, e-valdība, e-pārvalžu
  mt: gvern elettroniku, gvern diġitali, servizz.gov.mt, e-ID servizzi, eGov
  nl: e-overheid, digitale overheid, online overheid, digitale gemeente, MijnOverheid
  pl: e-administracja, administracja elektroniczna, e-usługi, e-urząd, urząd online, gov.pl, sprawy urzędowe online
  pt: governo eletrônico, administração eletrónica, serviços públicos online, gov.pt, ePortugal, administração digital
  ro: e-guvernare, guvernare electronică, servicii publice online, servicii online primărie, ghiseul, administrație digitală, guvernare digitală
  sk: elektronická verejná správa, elektronické služby, eGovernment, slovensko.sk, online úrad, e-government
  sl: e-uprava, digitalna uprava, eUprava, spletna uprava, e-storitve države
  sv: e-förvaltning, digital förvaltning, e-tjänst, digital myndighet, digital kommun, Mina sidor
  see: public service, public administration

citizen service office:
  bg: център за административно обслужване, гише, общинска администрация, ЦАО
  cs: ?úřad, czech point, podatelna, CzechPOINT, úřední záležitosti, podatelen
  da: borgerservice, servicecenter, borgerservicecenter, kommunens borgerservice, servicecentre, borgerservicecentre
  de: Bürgeramt, Bürgerbüro, Bürgerservice, Bürgerbüros, Bürgerservicestelle, ?Magistrat, Behördengänge
  el: ΚΕΠ, κέντρο εξυπηρέτησης πολιτών, δημοτικό ΚΕΠ, εξυπηρέτηση πολιτών
  en: citizen service office, service counter, one-stop shop, citizens office, citizens advice, council office
  es: oficina de atención ciudadana, atención al ciudadano, OAC, OMIC, 010, oficina de registro, ventanilla única
  et: teeninduspunkt, infopunkt
  fi: asiointipiste, palvelupiste, yhteispalvelupiste
  fr: accueil du public, guichet unique, france services, maison France services, ?guichet, point d'accueil
  ga: oifig seirbhíse poiblí, ionad ilfhreastail, Faisnéis do Shaoránaigh, Intreo
  hr: šalter, jedinstveno upravno mjesto, gradski ured, matičar ured
  hu: kormányablak, okmányiroda, kormányablakok, ügyfélszolgálati iroda
  it: sportello, ufficio relazioni con il pubblico, ?anagrafe, URP, sportello al cittadino, uffici comunali
  lt: vieno langelio principas, gyventojų aptarnavimas, vienas langelis, klientų aptarnavimo centras
  lv: klientu apkalpošanas centrs, vienas pieturas aģentūra, VPVKAC, apmeklētāju apkalpošana
  mt: servizz taċ-ċittadin, punt uniku ta' kuntatt, servizz.gov, ċentru servizz
  nl: gemeenteloket, burgerzaken, loket, ?balie, gemeentebalie, burgerloket, dienst burgerzaken
  pl: urząd miasta, punkt obsługi mieszkańców, sprawy urzędowe, wydział obsługi mieszkańców, obsługa mieszkańców
  pt: loja do cidadão, balcão de atendimento, espaço cidadão, balcão único, atendimento ao munícipe
  ro: ghișeu unic, relații cu publicul, ghișeu, registratură primărie, ghișee, program cu publicul primărie
  sk: klientske centrum, mestský úrad, magistrát, vybavovanie na úrade, miestny úrad
  sl: upravna enota, SPOT točka, urad za občane
  sv: medborgarkontor, servicekontor, medborgarservice, kontaktcenter kommun, medborgarkontoret
  see: public service, town hall

town hall:
  bg: кметство, сграда на общината
  cs: radnice
  da: rådhus, kommunekontor
  de: Rathaus, Gemeindeamt, Amtssitz
  el: δημαρχείο
  en: town hall, city hall
  es: casa consistorial, casa de la villa, edificio del ayuntamiento
  et: raekoda, linnavalitsus, vallamaja
  fi: kaupungintalo, kunnantalo, raatihuone
  fr: mairie, hôtel de ville, mairies, horaires mairie
  ga: halla baile, halla na cathrach
  hr: gradska vijećnica, vijećnica
  hu: városháza, polgármesteri hivatal, önkormányzati hivatal
  it: palazzo comunale, palazzo municipale, palazzo del comune, sede comunale
  lt: rotušė
  lv: rātsnams, novada ēka
  mt: binja tal-muniċipju
  nl: gemeentehuis, stadhuis, gemeentehuizen, raadhuis, stadskantoor, stadhuizen, raadhuizen
  pl: ratusz
  pt: paços do concelho, edifício da câmara
  ro: clădirea primăriei, sediul primăriei
  sk: radnica
  sl: mestna hiša, rotovž
  sv: stadshus, rådhus, kommunhus, stadshuset, kommunkontor, kommunhuset
  see: municipality, mayor

application form:
  bg: формуляр, заявление, заявления, молба, ?бланка
  cs: formulář, žádost, tiskopis
  da: ansøgning, blanket, ansøgningsskema, ansøge, blanketter, formular
  de: Formular, Antrag, Antragsformular, beantragen, Vordruck
  el: έντυπο, αίτηση, υπεύθυνη δήλωση
  en: application form, ?form, application to authority, ?apply
  es: formulario, solicitud, trámite, ?impreso, ?instancia
  et: taotlus, ?vorm, avaldus, taotlused, avaldused, taotlusvorm, taotlema
  fi: lomake, hakemus, hakemukset, hakulomake, ?hakea
  fr: formulaire, demande administrative, cerfa, dossier de demande, formulaire administratif
  ga: foirm iarratais, ?foirm, iarratas, iarratais, ?foirme, ?foirmeacha
  hr: obrazac, ?zahtjev, obrasci, molba, formular
  hu: űrlap, nyomtatvány, kérelem, kérelmek, kérvény, igénylőlap
  it: ?modulo, modulistica, ?domanda, modulo di domanda, ?istanza
  lt: prašymas, prašymo forma, blankas, paraiškos forma
  lv: veidlapa, iesniegums, pieteikums
  mt: formola, applikazzjoni għal servizz, applika, ?applikazzjoni
  nl: formulier, aanvraagformulier, ?aanvragen, invulformulier
  pl: formularz, wniosek, wnioski, ?podanie
  pt: formulário, requerimento, impresso, ?pedido, minuta de requerimento
  ro: formular, ?cerere, ?formulare, formulare tipizate, cerere tip
  sk: formulár, žiadosť, tlačivo
  sl: obrazec, ?vloga, obrazci, prošnja
  sv: blankett, ansökan, formulär, ansöka, ansökningsblankett, ansökningar
  see: e-government, permit

permit:
  bg: разрешение, разрешително, разрешения
  cs: povolení, povolit, koncese na provoz
  da: tilladelse, bevilling, godkendelse, dispensation, søge tilladelse
  de: Genehmigung, Erlaubnis, Bewilligung
  el: άδεια, αδειοδότηση
  en: permit, authorisation, permission
  es: permiso, autorización, autorizaciones, licencia municipal, licencias concedidas
  et: luba, tegevusluba, load, tegevusloa
  fi: lupa, lupahakemus, luvat, hakea lupaa, lupapäätös, lupahakemuksen, lupapäätöksen
  fr: autorisation, ?permis, autorisation administrative
  ga: cead, iarratas ar chead, ceadanna, ceadúnais
  hr: dozvola, odobrenje, rješenje o dozvoli
  hu: engedély, engedélyezés, engedélyt kérni, engedélykérelem
  it: permesso, autorizzazione, nulla osta
  lt: leidimas
  lv: atļauja
  mt: permess, awtorizzazzjoni
  nl: vergunning, vergunningaanvraag, toelating, vergunning aanvragen
  pl: zezwolenie, pozwolenie, koncesja na alkohol
  pt: autorização, alvará, autorizações, ?licença
  ro: autorizație, ?aviz, autorizații, permise
  sk: povolenie, povoliť
  sl: dovoljenje, dovoliti
  sv: tillstånd, söka tillstånd, dispens, tillståndsansökan
  see: building permit, application form

building permit:
  bg: разрешение за строеж, строително разрешение, строеж разрешение, акт 16
  cs: stavební povolení, stavební úřad, ohlášení stavby
  da: byggetilladelse, byggesag, søge byggetilladelse, byggesagsbehandling, BBR-meddelelse
  de: Baugenehmigung, Bauantrag, Baubewilligung, Bauamt
  el: οικοδομική άδεια, άδεια δόμησης, πολεοδομία άδεια, e-άδειες
  en: building permit, planning permission, planning application, building permission, planning consent
  es: licencia de obras, licencia urbanística, permiso de construcción, licencia de obra, declaración responsable, licencia de construcción, obra mayor, obras mayores, permisos de obra
  et: ehitusluba, ehitusload, ehitusteatis
  fi: rakennuslupa, rakentamislupa, rakennusluvat, rakennusvalvonta, Lupapiste, toimenpidelupa, rakentamisluvan
  fr: permis de construire, autorisation d'urbanisme, déclaration préalable, déclaration de travaux
  ga: cead pleanála, iarratas pleanála, pleanáil, pleanála
  hr: građevinska dozvola, gradnja dozvola, legalizacija, prijava gradnje
  hu: építési engedély, egyszerű bejelentés, építéshatóság
  it: permesso di costruire, concessione edilizia, licenza edilizia, CILA, SCIA edilizia, condono edilizio
  lt: statybos leidimas, statybą leidžiantis dokumentas, leidimas statyti
  lv: būvatļauja, būvprojekts, BIS
  mt: permess tal-bini, permess tal-ippjanar, permess tal-bini PA, applikazzjoni tal-ippjanar
  nl: bouwvergunning, omgevingsvergunning, bouwaanvraag, verbouwen vergunning
  pl: pozwolenie na budowę, pozwolenie budowlane, zgłoszenie budowy, decyzje budowlane
  pt: licença de construção, alvará de construção, licença de obras, comunicação prévia, licença de habitação
  ro: autorizație de construire, autorizații de construire, autorizație de construcție, autorizație casă
  sk: stavebné povolenie, stavebný úrad, ohlásenie stavby
  sl: gradbeno dovoljenje, prijava gradnje
  sv: bygglov, bygglovsansökan, söka bygglov, bygganmälan, attefallshus
  see: permit, urban planning, building

identity card:
  bg: лична карта, паспорт, документ за самоличност, лични карти, личен документ, международен паспорт, нова лична карта
  cs: občanský průkaz, cestovní pas, občanka, pas, doklad totožnosti, občanek
  da: identitetskort, ?pas, legitimation, ID-kort, sygesikringskort, nyt pas
  de: Personalausweis, Reisepass, Ausweis, Perso, ?Pass, Passamt
  el: δελτίο ταυτότητας, ταυτότητα, διαβατήριο, διαβατήρια, νέα ταυτότητα
  en: identity card, passport, ID card, identity document, renew passport, ID
  es: documento de identidad, DNI, pasaporte, carnet de identidad, renovar DNI
  et: ID-kaart, isikutunnistus, ?pass, isikut tõendav dokument, passi taotlemine, ID-kaardid, isikutunnistused
  fi: henkilökortti, passi, hakea passia, henkkarit, henkilöllisyystodistus, henkilötodistus, henkilöllisyystodistuksen
  fr: carte d'identité, passeport, CNI, pièce d'identité, papiers d'identité
  ga: cárta aitheantais, ?pas, pas Éireannach, pasanna, athnuachan pas
  hr: osobna iskaznica, putovnica, osobna, pasoš
  hu: személyi igazolvány, útlevél, személyi, útlevelek, igazolványok, személyi okmányok, személyi csere
  it: carta d'identità, passaporto, CIE, documento d'identità
  lt: asmens tapatybės kortelė, ?pasas, paso keitimas, asmens dokumentai, ID kortelė
  lv: personas apliecība, pase, eID karte, ID karte
  mt: karta tal-identità, passaport, ID card, Identità
  nl: identiteitskaart, paspoort, identiteitsbewijs, ID-kaart, eID, ID-bewijs, paspoort aanvragen
  pl: dowód osobisty, paszport, wyrobić paszport
  pt: cartão de cidadão, bilhete de identidade, passaporte, renovar cartão de cidadão, documento de identificação, carteira de identidade
  ro: carte de identitate, buletin, pașaport, buletin de identitate, pașapoarte, schimbare buletin, act de identitate
  sk: občiansky preukaz, cestovný pas, občiansky, pas, doklad totožnosti
  sl: osebna izkaznica, potni list, osebna, osebni dokument
  sv: id-kort, ?pass, identitetskort, legitimation, leg, passansökan, förnya pass
  see: civil registry, citizenship

civil registry:
  bg: гражданско състояние, регистър на населението, адресна регистрация, акт за раждане, ЕСГРАОН, ЕГН, постоянен адрес
  cs: matrika, evidence obyvatel, rodný list, trvalé bydliště, oddací list, rodné číslo, rodných čísel
  da: folkeregister, CPR, CPR-nummer, flytning af adresse, melde flytning, bopælsattest, folkeregistre, fødselsattest
  de: Standesamt, Melderegister, Einwohnermeldeamt, Personenstand, Meldeamt, Meldebescheinigung, Wohnsitz anmelden
  el: ληξιαρχείο, μητρώο πολιτών, πιστοποιητικό γέννησης, ληξιαρχική πράξη, πιστοποιητικό οικογενειακής κατάστασης
  en: civil registry, population register, registry office, birth certificate, marriage certificate, death certificate, register birth
  es: registro civil, padrón municipal, empadronamiento, padrón, certificado de nacimiento, partida de nacimiento
  et: rahvastikuregister, perekonnaseis, sünnitunnistus, rahvastikuregistri väljavõte, elukoha registreerimine, sünnitunnistused
  fi: väestörekisteri, väestötietojärjestelmä, muuttoilmoitus, virkatodistus, DVV, henkilötunnus, maistraatti
  fr: état civil, registre de population, acte de naissance, extrait de naissance, livret de famille, acte d'état civil
  ga: clárlann sibhialta, clárú sibhialta, teastas breithe, teastais bhreithe
  hr: matični ured, registar stanovništva, prebivalište, rodni list, izvadak iz matice, domovnica, prijava prebivališta
  hu: anyakönyv, népesség-nyilvántartás, lakcím, lakcímbejelentés, születési anyakönyvi kivonat, anyakönyvi hivatal, lakcímkártya
  it: stato civile, registro della popolazione, anagrafe della popolazione, certificato di nascita, certificato di residenza, cambio di residenza, ?residenza
  lt: civilinė metrikacija, gyventojų registras, gimimo liudijimas, metrikacija, deklaruoti gyvenamąją vietą
  lv: dzimtsarakstu nodaļa, iedzīvotāju reģistrs, dzimšanas apliecība, deklarēt dzīvesvietu, PMLP
  mt: reġistru pubbliku, stat ċivili, ċertifikat tat-twelid, ċertifikati tat-twelid
  nl: burgerlijke stand, bevolkingsregister, basisregistratie personen, BRP, uittreksel, adreswijziging, inschrijven gemeente
  pl: urząd stanu cywilnego, ewidencja ludności, meldunek, akt urodzenia, USC, zameldowanie, PESEL
  pt: registo civil, certidão de nascimento, assento de nascimento, certidão de casamento, registo de nascimento, registro civil
  ro: stare civilă, evidența populației, certificat de naștere, certificat de căsătorie, certificat de deces, evidența persoanelor
  sk: matrika, register obyvateľov, matričný úrad, rodný list, trvalý pobyt, sobášny list, rodné číslo
  sl: matični register, register prebivalstva, rojstni list, stalno prebivališče, EMŠO, izpisek iz matičnega
  sv: folkbokföring, befolkningsregister, personbevis, flyttanmälan, folkbokförd, anmäla flytt
  see: population, identity card

citizenship:
  bg: гражданство, гражданин, граждани
  cs: státní občanství, občan, občanský
  da: statsborgerskab, borger, indfødsret, dansk statsborger, statsborger, nationalitet
  de: Staatsangehörigkeit, Staatsbürgerschaft, Einbürgerung, Bürger, Staatsbürger, einbürgern
  el: ιθαγένεια, υπηκοότητα, πολίτης, πολιτογράφηση
  en: citizenship, nationality, citizen, naturalisation, become citizen, dual nationality
  es: nacionalidad, ciudadanía, ciudadano, nacionalidad española, doble nacionalidad
  et: kodakondsus, kodanik, kodakondsuse taotlemine, kodakondsuse taotlemise
  fi: kansalaisuus, kansalainen, kansalaiset, kansalaisuushakemus, kansalaisuuden, kansalaisuushakemuksen
  fr: citoyenneté, nationalité, citoyen, naturalisation, double nationalité
  ga: saoránacht, náisiúntacht, saoránach, saoránaigh, eadóirseacht
  hr: državljanstvo, građanin, državljanin, građani, državljani
  hu: állampolgárság, állampolgár, polgár, kettős állampolgárság
  it: cittadinanza, nazionalità, cittadino, naturalizzazione, doppia cittadinanza
  lt: pilietybė, pilietis, piliečiai
  lv: pilsonība, pilsonis, naturalizācija
  mt: ċittadinanza, nazzjonalità, ċittadin, ċittadini, passaport Malti
  nl: burgerschap, nationaliteit, burger, naturalisatie, Nederlanderschap
  pl: obywatelstwo, obywatel, obywatelski, obywatelskiego
  pt: nacionalidade, cidadania, cidadão, cidadã, naturalização, dupla nacionalidade, nacionalidade portuguesa
  ro: cetățenie, naționalitate, cetățean, dublă cetățenie, cetățenie română
  sk: štátne občianstvo, občan, občiansky život
  sl: državljanstvo, državljan
  sv: medborgarskap, medborgare, bli svensk medborgare, nationalitet
  see: civil registry, migration

citizen participation:
  bg: гражданско участие, обществено обсъждане, петиция, обществени консултации, обществен форум
  cs: participace občanů, participativní rozpočet, petice, veřejná diskuse, zapojení občanů
  da: borgerinddragelse, høring, borgerforslag, borgermøde, medindflydelse, borgerdialog
  de: Bürgerbeteiligung, Bürgerhaushalt, Petition, ?mitmachen, Bürgerdialog
  el: συμμετοχή πολιτών, δημόσια διαβούλευση, διαβούλευση, συμμετοχικός προϋπολογισμός
  en: citizen participation, public consultation, participatory budget, petition, public participation, ?consultation
  es: participación ciudadana, presupuestos participativos, consulta pública, petición ciudadana, iniciativa ciudadana, consultas ciudadanas, ?participación
  et: kaasamine, kaasav eelarve, rahvaalgatus, rahvaküsitlus, petitsioon, kaasamise, rahvaküsitlused
  fi: osallisuus, osallistuva budjetointi, kansalaisaloite, osallistuminen, asukasilta, vaikuttaminen, osallisuuden
  fr: participation citoyenne, budget participatif, concertation, pétition, consultation publique, enquête publique, démocratie participative
  ga: rannpháirtíocht saoránach, comhairliúchán poiblí, comhairliúcháin phoiblí, achainí
  hr: sudjelovanje građana, javno savjetovanje, participativni proračun, savjetovanje s javnošću, peticija, mjesni zbor
  hu: társadalmi részvétel, társadalmi egyeztetés, részvételi költségvetés, közmeghallgatás, lakossági fórum, népi kezdeményezés
  it: partecipazione dei cittadini, bilancio partecipativo, consultazione pubblica, petizione, ?partecipazione, cittadinanza attiva
  lt: piliečių dalyvavimas, viešoji konsultacija, dalyvaujamasis biudžetas, peticija, konsultacijos su visuomene
  lv: sabiedrības līdzdalība, sabiedriskā apspriešana, līdzdalības budžets, petīcija, ManaBalss
  mt: parteċipazzjoni taċ-ċittadini, konsultazzjoni pubblika, petizzjoni
  nl: burgerparticipatie, inspraak, burgerbegroting, meedenken, burgerinitiatief, ?participatie, meepraten, petitie
  pl: partycypacja społeczna, konsultacje społeczne, budżet obywatelski, ?konsultacje, głos mieszkańców, petycja
  pt: participação cidadã, orçamento participativo, consulta pública, petição, petições, participação pública, ?participação
  ro: participare cetățenească, consultare publică, bugetare participativă, petiții, dezbatere publică, consultări publice, ?participare
  sk: účasť občanov, participatívny rozpočet, petícia, verejná diskusia, zapojenie občanov, petícií
  sl: sodelovanje javnosti, participativni proračun, javna razprava, peticija, posvet z občani, pobuda
  sv: medborgardialog, medborgarförslag, samråd, medborgarinflytande, delaktighet, medborgarbudget
  see: vote, municipality

defect report:
  bg: сигнал на гражданин, сигнал за нередност, сигнали, сигнал за дупка, оплакване от гражданин
  cs: hlášení závad, podnět občana, nahlásit závadu, závady, nahlásit díru
  da: fejlmelding, giv et praj, melde fejl, defekt gadelampe
  de: Mängelmelder, Anliegenmanagement, Schadensmeldung, Schlagloch melden, Bürgerbeschwerden
  el: αναφορά προβλήματος, αίτημα πολίτη, αναφορά βλάβης, αίτημα στον δήμο
  en: defect report, issue reporting, service request, report a problem, report pothole, report damage, pothole report
  es: incidencias urbanas, quejas y sugerencias, avisos ciudadanos, quejas vecinales, avisar de un bache, incidencia en la calle, ?sugerencias, incidencias vía pública
  et: veateade, heakorrateade, rikketeade, anna teada probleemist, veateated, heakorrateated, rikketeated
  fi: vikailmoitus, palautepalvelu, asukaspalaute, ilmoita viasta, palaute kaupungille, rikkinäinen katuvalo, vikailmoituksen
  fr: signalement citoyen, réclamation, signaler un problème, signalement
  ga: tuairisc ar fhadhb, ?gearán, poll sa bhóthar
  hr: prijava komunalnog problema, prijava kvara, prijaviti kvar, komunalni redar, prijava rupe
  hu: hibabejelentés, lakossági bejelentés, panasz, kátyúbejelentés, hibát bejelenteni, járókelő
  it: segnalazione, segnalazioni cittadini, ?reclamo, segnalare un guasto, ?segnalare, buche da segnalare
  lt: pranešimas apie problemą, skundas, pranešti apie problemą, Tvarkau miestą
  lv: ziņojums par problēmu, sūdzība, ziņot par problēmu, ziņot pašvaldībai
  mt: rapport ta' ħsara, lment, irrapporta, ħofor fit-triq
  nl: melding openbare ruimte, ?meldingen, ?klacht, kapotte lantaarnpaal, losse stoeptegel, meldpunt
  pl: zgłoszenie usterki, zgłoszenia mieszkańców, skarga, zgłosić usterkę, zgłoszenie awarii, zgłoszenie dziury, zgłoszenia usterek
  pt: ?ocorrências, reclamação, participação de ocorrência, reclamações, comunicar avaria, reportar problema, buraco na rua
  ro: sesizare, reclamație, sesizări, groapă în stradă, raportează o problemă, sesizare primărie, reclamații
  sk: podnet občana, hlásenie porúch, sťažnosť, nahlásiť poruchu, podnety, odkaz pre starostu
  sl: prijava napake, pobuda občana, prijaviti napako, javi napako
  sv: felanmälan, synpunkter, klagomål, trasig gatlampa, anmäla fel, rapportera fel
  see: municipality, citizen participation

transparency:
  bg: прозрачност, открито управление, прозрачен, достъп до информация, ЗДОИ, прозрачни
  cs: transparentnost, otevřená vláda, transparentní
  da: gennemsigtighed, åbenhed, aktindsigt, offentlighedsloven, transparens, søge aktindsigt
  de: Transparenz, Informationsfreiheit, Open Government, IFG, Informationsfreiheitsgesetz, ?transparent
  el: διαφάνεια, ανοικτή διακυβέρνηση, Διαύγεια
  en: transparency, open government, freedom of information, information request
  es: transparencia, gobierno abierto, acceso a la información, portal de transparencia, información pública
  et: läbipaistvus, avatud valitsemine, teabenõue, avatud valitsemise, teabenõude, teabenõuded
  fi: läpinäkyvyys, avoin hallinto, julkisuus, avoimuus, julkisuusperiaate, läpinäkyvyyden, julkisuuden
  fr: transparence, gouvernement ouvert, accès aux documents administratifs, CADA, document administratif
  ga: trédhearcacht, rialtas oscailte, saoráil faisnéise, FOI
  hr: transparentnost, otvorena vlast, pristup informacijama, pravo na informacije, transparentno
  hu: átláthatóság, nyílt kormányzat, közérdekű adat, közérdekű adatok, közadatkérés, átlátható
  it: trasparenza, amministrazione trasparente, accesso civico, accesso agli atti, FOIA
  lt: skaidrumas, atvira vyriausybė
  lv: pārredzamība, atklātība, atvērtā pārvaldība, caurspīdīgums
  mt: trasparenza, gvern miftuħ, libertà ta' informazzjoni
  nl: transparantie, open overheid, wet open overheid, WOO, Woo-verzoek, ?transparant, openbaarheid van bestuur
  pl: przejrzystość, otwarty rząd, informacja publiczna, jawność, dostęp do informacji, BIP
  pt: transparência, governo aberto, acesso à informação, transparente, acesso a documentos administrativos
  ro: transparență, guvernare deschisă, informații de interes public, transparență decizională, Legea 544
  sk: transparentnosť, otvorené vládnutie, slobodný prístup k informáciám, transparentný
  sl: transparentnost, odprta vlada, dostop do informacij, informacije javnega značaja, IJZ, pregledno
  sv: öppenhet, insyn, öppenhet och insyn, offentlighetsprincipen, transparens, begära ut handling
  see: open data, public administration

open data:
  general: true
  bg: отворени данни, open data, публични данни
  cs: otevřená data, open data, veřejná data
  da: åbne data, offentlige data, open data, opendata, frie data
  de: offene Daten, Open Data, freie Daten, OpenData, öffentliche Daten, offene Behördendaten
  el: ανοικτά δεδομένα, ανοιχτά δεδομένα, ανοιχτά στοιχεία, open data, data.gov.gr
  en: open data, open government data, public data, opendata, government data
  es: datos abiertos, open data, opendata, datos públicos
  et: avaandmed, avatud andmed, open data
  fi: avoin data, avoimet tiedot, open data, avoimet aineistot
  fr: données ouvertes, données publiques, open data, opendata, data.gouv.fr, données en accès
  ga: sonraí oscailte, open data, data.gov.ie
  hr: otvoreni podaci, open data, javni podaci, otvorenih podataka
  hu: nyílt adat, nyílt adatok, open data, közadatok, közadat
  it: dati aperti, open data, dati pubblici, opendata, dati liberi
  lt: atviri duomenys, atvirieji duomenys, atverti duomenys, open data, data.gov.lt
  lv: atvērtie dati, open data, data.gov.lv, atvērto datu kopas
  mt: data miftuħa, open data
  nl: open data, open overheidsdata, opendata, open gegevens
  pl: otwarte dane, open data, dane otwarte, dane publiczne
  pt: dados abertos, ?dados públicos, open data, dados.gov
  ro: date deschise, open data, date publice, data.gov.ro
  sk: otvorené údaje, otvorené dáta, open data, verejné dáta
  sl: odprti podatki, open data, javni podatki
  sv: öppna data, öppen data, open data
  see: dataset, transparency

police:
  bg: полиция, полицейско управление, полицай, полицейски, полицаи, МВР, участък
  cs: policie, policista, policejní, policajt
  da: politi, politistation, betjent, politianmeldelse, 114
  de: Polizei, Polizeirevier, Polizist, Polizeiwache, 110
  el: αστυνομία, αστυνομικό τμήμα, αστυνομικός
  en: police, police station, policeman, police officer, cops
  es: policía, comisaría, policía local, guardia civil
  et: politsei, politseijaoskond, politseinik, PPA, politseijaoskonnad
  fi: poliisi, poliisiasema, poliisit, rikosilmoitus, poliisilaitos, rikosilmoituksen, poliisilaitoksen
  fr: police, gendarmerie, commissariat, policier, gendarme, police municipale
  ga: garda síochána, póilíní, stáisiún gardaí, Gardaí, garda
  hr: policija, policijska postaja, policajac, policijski, policajci, MUP
  hu: rendőrség, rendőr, rendőrkapitányság, feljelentés
  it: polizia, carabinieri, questura, polizia locale, vigili urbani, carabiniere, poliziotto
  lt: policija, policijos komisariatas, policininkas, ePolicija
  lv: policija, policijas iecirknis, policists
  mt: pulizija, għassa tal-pulizija, pulizott, għases
  nl: politie, politiebureau, politieagent, ?agent, politiekantoor
  pl: policja, komisariat, policyjny, policjant, policjanci, komenda
  pt: polícia, esquadra, PSP, GNR, polícia municipal
  ro: poliție, secție de poliție, polițist, jandarmerie, poliția locală, polițiști locali, jandarmi
  sk: polícia, policajná stanica, policajný, policajti, polícií
  sl: policija, policijska postaja, policist, policijski
  sv: polis, polisstation, polisanmälan, 114 14
  see: crime, civil protection

crime:
  bg: престъпност, престъпление, престъпник, престъпления, криминален, криминални
  cs: kriminalita, trestná činnost, zločin, zločinec, trestný čin, kriminální, zločinci
  da: kriminalitet, forbrydelse, anmeldte forbrydelser, kriminel, lovovertrædelse
  de: Kriminalität, Straftat, Verbrechen, Kriminalstatistik, kriminell
  el: εγκληματικότητα, έγκλημα, εγκληματικός
  en: crime, criminality, criminal offence, offence
  es: criminalidad, delito, delincuencia, crimen, crímenes
  et: kuritegevus, kuritegu, kuriteod, kurjategija
  fi: rikollisuus, rikos, rikokset, rikollinen, rikostilastot, rikollisuuden, rikollisen
  fr: criminalité, délinquance, crime, délit, délits, infraction pénale
  ga: coireacht, coir, coiriúlacht, coireanna, coirpeach, coireachta
  hr: kriminalitet, kazneno djelo, zločin, kriminal, zločinac, kriminalni, zločinca
  hu: bűnözés, bűncselekmény, bűnöző, bűnügyi statisztika
  it: criminalità, reato, delitto, crimine, delinquenza
  lt: nusikalstamumas, nusikaltimas, nusikaltėlis
  lv: noziedzība, noziegums, noziedzīgs nodarījums, noziedznieks
  mt: kriminalità, reat, delitt, kriminali
  nl: criminaliteit, misdaad, misdrijf, crimineel, misdrijven, misdaadcijfers
  pl: przestępczość, przestępstwo, przestępca, kryminalny, zbrodnia
  pt: criminalidade, crime, delito, criminoso, delinquência
  ro: criminalitate, infracțiune, infracționalitate, crimă, infractor, delict
  sk: kriminalita, trestný čin, zločin, kriminálny, zločinec, zločinci
  sl: kriminaliteta, kaznivo dejanje, kriminal, kriminalni, zločin
  sv: brottslighet, brott, kriminalitet, brottsling, brottsstatistik, kriminell, förbrytare
  see: police

fire brigade:
  bg: пожарна, пожарна безопасност, пожарникар, огнеборци, пожарна команда
  cs: hasiči, hasičský záchranný sbor, požární stanice, hasičský, požárníci, SDH, HZS
  da: brandvæsen, brandstation, brandmand, brandvæsenet, brandfolk, redningsberedskab, brandbil
  de: Feuerwehr, Feuerwache, Brandschutz, Feuerwehrhaus, Feuerwehrmann, 112
  el: πυροσβεστική, πυροσβεστικό σώμα, πυροσβέστης, πυροσβεστικός σταθμός, πυροσβεστική υπηρεσία
  en: fire brigade, fire service, fire station, firefighter, fire department, firemen
  es: bomberos, parque de bomberos
  et: päästeamet, tuletõrje, päästekomando, päästja, tuletõrjuja, päästeameti
  fi: palokunta, pelastuslaitos, paloasema, palomies, pelastustoimi, paloautot, VPK
  fr: pompiers, sapeurs-pompiers, caserne de pompiers, SDIS, caserne
  ga: briogáid dóiteáin, stáisiún dóiteáin, comhraiceoirí dóiteáin
  hr: vatrogasci, vatrogasna postrojba, vatrogasni dom, vatrogasac, vatrogasni, DVD vatrogasci
  hu: tűzoltóság, tűzoltó, tűzoltóautó, tűzoltólaktanya
  it: vigili del fuoco, pompieri, 115, pompiere
  lt: ugniagesiai, priešgaisrinė gelbėjimo tarnyba, gaisrinė, gaisrininkai, PAGD
  lv: ugunsdzēsēji, ugunsdzēsības un glābšanas dienests, VUGD
  mt: tifi tan-nar, pumpiera, CPD, vetturi tat-tifi
  nl: brandweer, brandweerkazerne, brandweerman, brandweerpost, brandweerwagen
  pl: straż pożarna, strażak, remiza, strażacy, OSP, PSP, strażacki
  pt: bombeiros, quartel de bombeiros, quartéis de bombeiros, bombeiros voluntários
  ro: pompieri, stație de pompieri, ISU
  sk: hasiči, hasičský zbor, hasičská stanica, hasičský, požiarnici, HaZZ
  sl: gasilci, gasilska brigada, gasilski dom, gasilec, gasilski, PGD
  sv: brandkår, brandstation, brandman, räddningstjänst, brandbil
  see: civil protection, police

civil protection:
  bg: гражданска защита, защита при бедствия, цивилна защита, кризисен щаб
  cs: civilní ochrana, ochrana obyvatelstva, krizové řízení
  da: civilbeskyttelse, beredskabsstyrelsen, ?beredskab, civilforsvar, totalforsvar
  de: Katastrophenschutz, Zivilschutz, Bevölkerungsschutz, Krisenmanagement, THW
  el: πολιτική προστασία, 112
  en: civil protection, civil defence, crisis management, ?shelter, disaster relief, emergency management
  es: protección civil, gestión de emergencias, emergencias y protección, protección ciudadana, UME
  et: elanikkonnakaitse, kriisireguleerimine, varjend, varjendid, kaitseliit, kriisireguleerimise, kaitseliidu
  fi: väestönsuojelu, väestönsuoja, ?varautuminen, poikkeusolot, varautua, ?varautumisen
  fr: protection civile, sécurité civile, gestion de crise, secours civils, réserve civile, risques majeurs
  ga: cosaint shibhialta, bainistiú éigeandálaí
  hr: civilna zaštita, krizno upravljanje, stožer civilne zaštite
  hu: polgári védelem, katasztrófavédelem, katasztrófavédelmi, veszélyhelyzet, veszélyhelyzetek
  it: protezione civile, gestione delle emergenze, protezione civile regionale
  lt: civilinė sauga, priedanga
  lv: civilā aizsardzība, patvertne, krīze
  mt: protezzjoni ċivili
  nl: civiele bescherming, rampenbestrijding, crisisbeheersing, veiligheidsregio, rampenplannen
  pl: obrona cywilna, ochrona ludności, zarządzanie kryzysowe
  pt: proteção civil, gestão de emergências, emergências e proteção, ANEPC, defesa civil
  ro: protecție civilă, situații de urgență, ?adăpost, IGSU
  sk: civilná ochrana, krízové riadenie
  sl: civilna zaščita, krizno upravljanje, krizni štab
  sv: civilförsvar, krisberedskap, MSB, totalförsvar, krisberedskapsveckan, civilt försvar
  see: fire brigade, police

armed forces:
  bg: въоръжени сили, армия, отбрана, войска, военен, войник, военни
  cs: ozbrojené síly, armáda, ?obrana, vojsko, voják, vojenský, obrana státu
  da: forsvaret, væbnede styrker, militær, soldat, hæren, værnepligt
  de: Bundeswehr, Streitkräfte, Militär, Verteidigung, Soldaten, Armee, Bundesheer
  el: ένοπλες δυνάμεις, στρατός, άμυνα, στρατιωτικός, στρατιωτική θητεία, ναυτικό
  en: armed forces, military, ?defence, army, soldier, troops, navy
  es: fuerzas armadas, ejército, defensa, militar, militares, soldado, defensa nacional
  et: kaitsevägi, sõjavägi, riigikaitse, ajateenistus, sõdur, kaitseväelane, kaitseväelase
  fi: puolustusvoimat, armeija, maanpuolustus, sotilas, varusmies, asevelvollisuus, sotilaat
  fr: forces armées, armée, défense nationale, militaire, armées, soldat, service militaire
  ga: fórsaí armtha, óglaigh na héireann, ?arm, arm na hÉireann, saighdiúir, saighdiúirí, aerchór
  hr: oružane snage, vojska, ?obrana, vojnik, vojni, HV, vojnici
  hu: honvédség, hadsereg, honvédelem, katona, katonaság, honvédelmi, katonák
  it: forze armate, esercito, ?difesa, militare, militari, soldati, esercito italiano
  lt: ginkluotosios pajėgos, kariuomenė, krašto apsauga, armija, karo tarnyba, šauktiniai
  lv: bruņotie spēki, armija, ?aizsardzība, karavīrs, Zemessardze, valsts aizsardzības dienests, NBS
  mt: forzi armati, armata, difiża, AFM, suldat, suldati
  nl: defensie, leger, krijgsmacht, soldaat, militair, landmacht
  pl: siły zbrojne, wojsko, obronność, armia, żołnierz, obrona narodowa
  pt: forças armadas, exército, defesa nacional, militar, ?tropas, soldado, forças militares
  ro: forțe armate, armată, apărare, militar, soldat, apărare națională
  sk: ozbrojené sily, armáda, obrana štátu, vojsko, vojak, vojenský, obrana
  sl: oborožene sile, slovenska vojska, ?obramba, vojska, vojak, vojaški
  sv: försvarsmakten, militär, ?försvar, soldater, armé, värnplikt, marinen
  see: government

embassy:
  bg: посолство, консулство, дипломация, посланик, консулски, консул, посланици
  cs: velvyslanectví, konzulát, diplomacie, ambasáda, velvyslanec, konzuláty, velvyslanci
  da: ambassade, konsulat, diplomati, ambassadør
  de: Botschaft, Konsulat, Diplomatie, Auslandsvertretung
  el: πρεσβεία, προξενείο, διπλωματία, πρέσβης
  en: embassy, consulate, diplomacy, consular
  es: embajada, consulado, diplomacia, diplomático
  et: saatkond, konsulaat, välisesindus, saatkonnad, konsul, suursaadik, konsulaadi
  fi: suurlähetystö, konsulaatti, diplomatia, lähetystö, suurlähettiläs, suurlähettilään
  fr: ambassade, consulat, diplomatie, consulaire
  ga: ambasáid, consalacht, taidhleoireacht, ambasáidí, ambasadóir, ambasadóirí, ambasadóra
  hr: veleposlanstvo, konzulat, diplomacija, ambasada, veleposlanik, konzul, konzularni
  hu: nagykövetség, konzulátus, diplomácia, követség, nagykövet, konzul, diplomáciák
  it: ambasciata, consolato, diplomazia
  lt: ambasada, konsulatas, diplomatija, konsulas
  lv: vēstniecība, konsulāts, diplomātija, konsuls
  mt: ambaxxata, konsolat, diplomazija, ambaxxatur, konslu
  nl: ambassade, consulaat, diplomatie, ambassades, ambassadeur
  pl: ambasada, konsulat, dyplomacja, ambasador, konsul, dyplomata, dyplomaci
  pt: embaixada, consulado, diplomacia
  ro: ambasadă, consulat, diplomație, consular, ambasador
  sk: veľvyslanectvo, konzulát, diplomacia, ambasáda, veľvyslanec, konzul, diplomacií
  sl: veleposlaništvo, konzulat, diplomacija, ambasada, veleposlanik, konzul, konzularni
  sv: ambassad, konsulat, diplomati, ambassader, konsulaten
  see: foreign affairs, government

foreign affairs:
  bg: външна политика, външни работи, международни отношения, МВнР, дипломатически
  cs: zahraniční politika, mezinárodní vztahy, ministerstvo zahraničí, diplomatický
  da: udenrigspolitik, internationale forbindelser
  de: Außenpolitik, internationale Beziehungen, auswärtige Angelegenheiten
  el: εξωτερική πολιτική, διεθνείς σχέσεις, διεθνείς υποθέσεις
  en: foreign affairs, foreign policy, international relations, foreign ministry, diplomatic relations
  es: asuntos exteriores, política exterior, relaciones internacionales
  et: välispoliitika, rahvusvahelised suhted, välisministeerium, diplomaatia
  fi: ulkopolitiikka, kansainväliset suhteet
  fr: affaires étrangères, politique étrangère, relations internationales
  ga: gnóthaí eachtracha, caidreamh idirnáisiúnta
  hr: vanjski poslovi, vanjska politika, međunarodni odnosi, MVEP, diplomatski
  hu: külügy, külpolitika, nemzetközi kapcsolatok, külpolitikai
  it: affari esteri, politica estera, relazioni internazionali, Farnesina, diplomatico
  lt: užsienio reikalai, užsienio politika, tarptautiniai santykiai, URM, diplomatinis
  lv: ārlietas, ārpolitika, starptautiskās attiecības
  mt: affarijiet barranin, politika barranija, relazzjonijiet internazzjonali
  nl: buitenlandse zaken, buitenlands beleid, internationale betrekkingen
  pl: sprawy zagraniczne, polityka zagraniczna, stosunki międzynarodowe, MSZ, zagraniczny
  pt: negócios estrangeiros, política externa, relações internacionais, diplomático
  ro: afaceri externe, politică externă, relații internaționale, MAE
  sk: zahraničné veci, zahraničná politika, medzinárodné vzťahy, ministerstvo zahraničia, diplomatický
  sl: zunanje zadeve, zunanja politika, mednarodni odnosi, MZZ, diplomatski
  sv: utrikespolitik, utrikesfrågor, internationella relationer
  see: embassy, development aid

development aid:
  bg: помощ за развитие, хуманитарна помощ
  cs: rozvojová pomoc, rozvojová spolupráce, humanitární pomoc
  da: udviklingsbistand, udviklingshjælp, nødhjælp, Danida, humanitær bistand, u-landsbistand
  de: Entwicklungshilfe, Entwicklungszusammenarbeit, humanitäre Hilfe
  el: αναπτυξιακή βοήθεια, ανθρωπιστική βοήθεια, ανθρωπιστική ενίσχυση
  en: development aid, development cooperation, humanitarian aid, foreign aid, humanitarian, international aid
  es: ayuda al desarrollo, cooperación al desarrollo, ayuda humanitaria, humanitario, AECID, cooperación internacional
  et: arenguabi, arengukoostöö, humanitaarabi
  fi: kehitysapu, kehitysyhteistyö, humanitaarinen apu, kehitysavun
  fr: aide au développement, coopération au développement, aide humanitaire, humanitaire, AFD, coopération internationale
  ga: cúnamh forbartha, cabhair dhaonnúil
  hr: razvojna pomoć, razvojna suradnja, humanitarna pomoć
  hu: fejlesztési segély, fejlesztési együttműködés, humanitárius segély
  it: aiuti allo sviluppo, cooperazione allo sviluppo, aiuti umanitari, cooperazione internazionale
  lt: parama vystymuisi, vystomasis bendradarbiavimas, humanitarinė pagalba
  lv: attīstības palīdzība, attīstības sadarbība, humānā palīdzība
  mt: għajnuna għall-iżvilupp, għajnuna umanitarja
  nl: ontwikkelingshulp, ontwikkelingssamenwerking, humanitaire hulp
  pl: pomoc rozwojowa, współpraca rozwojowa, pomoc humanitarna
  pt: ajuda ao desenvolvimento, cooperação para o desenvolvimento, ajuda humanitária, cooperação internacional, humanitário
  ro: ajutor pentru dezvoltare, cooperare pentru dezvoltare, ajutor umanitar, umanitar, cooperare internațională, ajutoare umanitare
  sk: rozvojová pomoc, rozvojová spolupráca, humanitárna pomoc
  sl: razvojna pomoč, razvojno sodelovanje, humanitarna pomoč
  sv: utvecklingsbistånd, bistånd, humanitärt bistånd, Sida, u-hjälp, biståndsprojekt
  see: foreign affairs

European Union:
  bg: Европейски съюз, ЕС, Европейска комисия
  cs: Evropská unie, EU, Evropská komise, unijní, Brusel EU
  da: Den Europæiske Union, EU, Europa-Kommissionen, EU-Kommissionen, EU-institutioner
  de: Europäische Union, EU, Europäische Kommission, EU-Kommission
  el: Ευρωπαϊκή Ένωση, ΕΕ, Ευρωπαϊκή Επιτροπή, Κομισιόν
  en: European Union, EU, European Commission, EU institutions, European Council
  es: Unión Europea, UE, Comisión Europea, instituciones europeas, Consejo Europeo
  et: Euroopa Liit, EL, Euroopa Komisjon, Euroopa Liidu, Euroopa Parlament, euroliit, euroliidu
  fi: Euroopan unioni, EU, Euroopan komissio, EU-komissio, unioni
  fr: Union européenne, UE, Commission européenne, institutions européennes, conseil européen
  ga: an tAontas Eorpach, Aontas Eorpach, AE, an Coimisiún Eorpach
  hr: Europska unija, EU, Europska komisija
  hu: Európai Unió, EU, Európai Bizottság, unió, EU-s
  it: Unione europea, UE, Commissione europea, istituzioni europee, Consiglio europeo
  lt: Europos Sąjunga, ES, Europos Komisija, Europos Parlamentas, Briuselio institucijos
  lv: Eiropas Savienība, ES, Eiropas Komisija, Eiropas Parlaments
  mt: Unjoni Ewropea, UE, Kummissjoni Ewropea
  nl: Europese Unie, EU, Europese Commissie, EU-lidstaten
  pl: Unia Europejska, UE, Komisja Europejska, Unia, Bruksela UE
  pt: União Europeia, UE, Comissão Europeia, instituições europeias, Conselho Europeu
  ro: Uniunea Europeană, UE, Comisia Europeană, instituții europene, Consiliul European
  sk: Európska únia, EÚ, Európska komisia
  sl: Evropska unija, EU, Evropska komisija
  sv: Europeiska unionen, EU, Europeiska kommissionen, EU-kommissionen, unionen
  see: foreign affairs, government

civil servant:
  bg: държавен служител, публичен служител, чиновник, държавни служители, служител на общината, чиновници
  cs: úředník, státní zaměstnanec, úředníci
  da: offentligt ansat, tjenestemand, embedsmand, embedsmænd, sagsbehandler, tjenestemænd
  de: Beamter, öffentlicher Dienst, Beamte, Beamtin
  el: δημόσιος υπάλληλος, ΑΣΕΠ, δημόσιο προσωπικό
  en: civil servant, public employee, civil service, public sector job, government job
  es: funcionario, empleado público, función pública, oposiciones, funcionarios de carrera
  et: ametnik, avalik teenistus, riigiametnik
  fi: virkamies, viranhaltija, virkamiehet, valtion työntekijä, kunnan työntekijä, virkamiehen
  fr: fonctionnaire, agent public, fonction publique, concours administratif, agent territorial
  ga: státseirbhíseach, státseirbhís, státseirbhísigh, státseirbhíse, státseirbhísí
  hr: državni službenik, javni službenik, državni službenici, službenik, činovnik, službenici, činovnici
  hu: köztisztviselő, közalkalmazott, közszolga, kormánytisztviselő, ügyintéző
  it: dipendente pubblico, funzionario, pubblico impiego, concorsi pubblici, ?statali
  lt: valstybės tarnautojas, valstybės tarnyba, tarnautojai, valdininkas
  lv: ierēdnis, civildienests, valsts darbinieks
  mt: impjegat pubbliku, servizz ċivili, ħaddiema pubbliċi, impjegati pubbliċi, ħaddiem tal-gvern
  nl: ambtenaar, rijksdienst, overheidspersoneel
  pl: urzędnik, służba cywilna, urzędnicy, urzędniczka, urzędniczek
  pt: funcionário público, função pública, concurso para função pública, BEP, emprego público
  ro: funcționar public, bugetar, posturi la stat, concurs funcție publică
  sk: štátny zamestnanec, úradník, štátna služba, úradníčka, úradníci, štátnych služieb, úradníčok
  sl: javni uslužbenec, uradnik, javni uslužbenci, uradnica
  sv: tjänsteman, statstjänsteman, offentliganställd, handläggare, myndighetsanställd
  see: public administration, employment

organisation chart:
  bg: организационна структура, органиграма
  cs: organizační struktura, organigram
  da: organisationsdiagram, organisationsplan
  de: Organigramm, Organisationsplan, Behördenverzeichnis
  el: οργανόγραμμα
  en: organisation chart, organisational structure, directory of authorities
  es: organigrama, estructura organizativa
  et: struktuuriüksus, organisatsiooni struktuur
  fi: organisaatiokaavio, organisaatiorakenne, organisaatiorakenteen
  fr: organigramme, annuaire de l'administration
  ga: cairt eagraíochta, struchtúr eagraíochtúil
  hr: organizacijska struktura, organigram
  hu: szervezeti ábra, szervezeti felépítés
  it: organigramma, struttura organizzativa
  lt: organizacinė struktūra, organigrama
  lv: organizatoriskā struktūra, organigramma
  mt: organigramma, struttura organizzattiva
  nl: organogram, organisatiestructuur
  pl: schemat organizacyjny, struktura organizacyjna, struktura urzędu
  pt: organograma, estrutura orgânica
  ro: organigramă, structură organizatorică
  sk: organizačná štruktúra, organigram
  sl: organigram, organizacijska struktura
  sv: organisationsschema, organisationsstruktur
  see: public administration

lobbying:
  bg: лобизъм, лобистка дейност, лобист, лоби
  cs: lobbing, lobbista, lobby
  da: lobbyisme, lobbyist
  de: Lobbyismus, Lobbyregister, Interessenvertretung
  el: λόμπι, ομάδα συμφερόντων
  en: lobbying, lobby register, interest group, lobbyist
  es: lobby, grupos de interés, registro de lobbies
  et: lobitöö, ?huvirühm
  fi: lobbaus, avoimuusrekisteri, edunvalvonta, lobbauksen
  fr: lobbying, représentants d'intérêts, groupe d'intérêt
  ga: brústocaireacht, clár brústocaireachta
  hr: lobiranje, interesna skupina, lobist
  hu: lobbizás, érdekképviselet, érdekképviseletek
  it: lobbying, gruppi di interesse, portatori di interessi, lobby, lobbista
  lt: lobizmas, lobistinė veikla
  lv: lobēšana, interešu pārstāvība
  mt: lobbying, grupp ta' interess
  nl: lobby, lobbyregister, belangenvertegenwoordiging
  pl: lobbing, grupa interesu, lobbysta, lobbyści
  pt: lóbi, grupos de interesse, lobby, lobbying, lobista
  ro: lobby, grup de interese, lobbyist, lobiști
  sk: lobing, záujmová skupina, lobista
  sl: lobiranje, interesna skupina, lobist
  sv: lobbying, intresseorganisation
  see: transparency, parliament

street cleaning:
  bg: почистване на улиците, метене на улици, миене на улици
  cs: čištění ulic, úklid ulic, blokové čištění, zametání ulic
  da: gaderengøring, renholdelse, fejning af gader, gadefejning
  de: Straßenreinigung, Stadtreinigung, Kehrplan
  el: οδοκαθαρισμός, καθαριότητα δρόμων, καθαριότητα, σκούπισμα δρόμων, καθαριότητα δήμου
  en: street cleaning, street sweeping, dirty street, road sweeper, street sweeper
  es: limpieza viaria, limpieza de calles, barrendero, calle sucia, barrer calles
  et: tänavapuhastus, tänavate koristus, tänavapesu
  fi: katujen puhdistus, katusiivous, hiekanpoisto, katujen pesu, kadun puhdistus, katusiivouksen
  fr: nettoyage des rues, propreté urbaine, nettoiement, balayage, propreté, rue sale, balayeuse
  ga: glanadh sráideanna
  hr: čišćenje ulica, čistoća, pometanje ulica
  hu: utcatakarítás, köztisztaság
  it: pulizia strade, spazzamento strade, lavaggio strade, strade sporche, netturbino
  lt: gatvių valymas, gatvių priežiūra
  lv: ielu tīrīšana, ielu uzkopšana
  mt: tindif tat-toroq
  nl: straatreiniging, straatvegen, veegwagen, straten vegen
  pl: sprzątanie ulic, oczyszczanie miasta, zamiatanie ulic
  pt: limpeza urbana, limpeza de ruas, varredura, rua suja, varrer ruas
  ro: curățenie stradală, salubrizare, curățenie pe stradă, măturat stradal, stradă murdară, măturător
  sk: čistenie ulíc, upratovanie ulíc, zametanie ulíc
  sl: čiščenje ulic, javna snaga, pometanje ulic
  sv: gatusopning, gaturenhållning, gatustädning, sandupptagning, sopa gator, sopning
  see: municipality

public toilet:
  bg: обществена тоалетна, тоалетна, WC, градска тоалетна
  cs: veřejné toalety, veřejné WC, toaleta, záchody, WC
  da: offentligt toilet, toilet, offentlige toiletter, toiletter, WC, lokum
  de: öffentliche Toilette, WC, Toilette, Klo, öffentliches WC, WCs
  el: δημόσια τουαλέτα, τουαλέτα, WC, δημόσιες τουαλέτες, αποχωρητήριο
  en: public toilet, toilet, restroom, WC, loo, ?bathroom
  es: aseo público, baño público, aseos, WC, ?baño, váter
  et: avalik tualett, avalik käimla, WC, tualett, käimla, vets
  fi: yleinen käymälä, yleisövessa, WC, vessa, yleiset vessat, käymälä, WC-tilat
  fr: toilettes publiques, sanitaires publics, sanisette, WC, toilettes, urinoir
  ga: leithreas poiblí, leithreas, leithris, WC
  hr: javni WC, javni zahod, WC, zahod, toalet, javni toalet
  hu: nyilvános illemhely, nyilvános vécé, WC, vécé, nyilvános wc, mosdó, illemhely
  it: bagno pubblico, bagni pubblici, servizi igienici, toilette, WC, ?bagno
  lt: viešasis tualetas, tualetas, WC
  lv: publiskā tualete, tualete, WC, tualešu
  mt: latrina pubblika, tojlit, latrini pubbliċi, toilet, kamra tal-banju pubblika
  nl: openbaar toilet, toilet, wc, plaskruis, urinoir
  pl: toaleta publiczna, toaleta, szalet, WC, ubikacja, kibel
  pt: casa de banho pública, sanitários públicos, WC, banheiro público, casa de banho, sanitários
  ro: toaletă publică, toaletă, WC, veceu
  sk: verejné toalety, verejné WC, toaleta, záchod, WC, verejných toaliet, toaliet
  sl: javno stranišče, javne sanitarije, WC, stranišče, toaleta, sanitarije
  sv: offentlig toalett, toalett, WC, dass
  see: public space

drinking fountain:
  bg: чешма, питейна чешма, фонтан
  cs: pítko, kašna, fontána, pítek, kašen
  da: drikkevandspost, springvand, vandpost, drikkefontæne
  de: Trinkbrunnen, Trinkwasserbrunnen, Springbrunnen, ?Brunnen, Trinkwasserstelle
  el: ?βρύση, κρήνη, σιντριβάνι, συντριβάνι
  en: drinking fountain, water fountain, fountain
  es: fuente de agua potable, fuente pública, ?fuentes, fuentes de agua, fuente para beber, bebedero
  et: joogiveekraan, purskkaev, joogivee kraan
  fi: juomavesipiste, suihkulähde, vesipiste, suihkulähteet
  fr: fontaine à boire, fontaine, point d'eau potable, point d'eau, fontaine à eau
  ga: fuarán uisce, scairdeán uisce
  hr: javna česma, ?pitka, fontana, slavina u gradu, zdenci
  hu: ivókút, szökőkút, ivókutak, közkút, szökőkutak, közkutak
  it: fontanella, fontana, casa dell'acqua, vedovelle, nasoni
  lt: geriamojo vandens kolonėlė, fontanas
  lv: dzeramā ūdens krāns, strūklaka
  mt: funtana tal-ilma, funtana
  nl: drinkwaterfontein, watertappunt, fontein, drinkfontein, waterpunt
  pl: zdrój uliczny, poidełko, fontanna, pitnik, poidełek
  pt: bebedouro, fontanário, chafariz, ?fonte, fonte pública
  ro: cișmea, fântână arteziană, fântână publică, apă de băut în parc
  sk: pitná fontánka, fontána, pitných fontánok
  sl: pitnik, vodnjak, fontana
  sv: dricksvattenfontän, dricksvattenpost, fontän, vattenpost
  see: public space

cemetery:
  bg: гробище, гробищен парк, погребение, гробища, погребална агенция, траурен, крематориум
  cs: hřbitov, pohřebiště, pohřeb, hrob, pohřební služba, krematorium, pohřebních služeb
  da: kirkegård, begravelse, gravsted, ?grav, bisættelse
  de: Friedhof, Bestattung, ?Grab, Grabstelle, Beerdigung
  el: κοιμητήριο, νεκροταφείο, ταφή, κηδεία, γραφείο τελετών
  en: cemetery, graveyard, burial, funeral, undertaker, ?grave, cremation
  es: cementerio, entierro, funeraria, funeral, tanatorio, crematorio, sepultura
  et: kalmistu, surnuaed, matus, matused, matusebüroo, haud, surnuaiad
  fi: hautausmaa, hautaus, hautajaiset, hauta, haudat, siunaustilaisuus, hautauksen
  fr: cimetière, obsèques, inhumation, pompes funèbres, enterrement, crématorium, tombe
  ga: reilig, adhlacadh, sochraid, reiligí, uaigh, adhlacóir, sochraidí
  hr: groblje, pokop, sprovod, grob, pogreb, pogrebne usluge, krematorij, sahrana
  hu: temető, temetés, temetkezés, sírhely, ?sír
  it: cimitero, sepoltura, funerale, pompe funebri, onoranze funebri, cremazione
  lt: kapinės, laidotuvės, laidojimo namai, kapas, laidojimo paslaugos
  lv: kapsēta, bēres, kapi, apbedīšana
  mt: ċimiterju, dfin, funeral, difna, qabar, oqbra
  nl: begraafplaats, kerkhof, uitvaart, begraafplaatsen, begrafenis, ?graf, crematorium
  pl: cmentarz, pogrzeb, ?grób, zakład pogrzebowy, nekropolia, kremacja
  pt: cemitério, funeral, enterro, agência funerária, sepultura, funerária, cremação
  ro: cimitir, înmormântare, cimitire, înmormântări, pompe funebre, servicii funerare, loc de veci
  sk: cintorín, pohrebisko, pohreb, hrob, pohrebná služba, krematórium, pohrebných služieb
  sl: pokopališče, pogreb, ?grob, pogrebna služba, grobovi, upepelitev, upepelitve
  sv: kyrkogård, begravningsplats, begravning, gravplats, ?grav
  see: death, municipality

lost property:
  bg: изгубени вещи, намерени вещи, загубени вещи, изгубен
  cs: ztráty a nálezy, nalezené věci, ztracené věci, ztracený, nálezy
  da: hittegods, glemte sager, ?tabt, ?fundet, ?mistet
  de: Fundbüro, Fundsachen, Fundamt, ?verloren, ?gefunden
  el: απολεσθέντα αντικείμενα, απολεσθέντα, χαμένα αντικείμενα, έχασα
  en: lost property, lost and found, lost items, lost keys, found items, lost something
  es: objetos perdidos, oficina de objetos perdidos, he perdido, cosas perdidas
  et: leiubüroo, leitud asjad, kadunud asjad
  fi: löytötavarat, löytötavaratoimisto, kadonnut tavara, hukattu, löydetty
  fr: objets trouvés, objets perdus, objet perdu, clés perdues, ?perdu
  ga: maoin chaillte, earraí caillte, caillte
  hr: izgubljene stvari, izgubljeno nađeno, izgubljeno, nađene stvari
  hu: talált tárgyak, elveszett tárgy, ?elhagyott, ?talált
  it: oggetti smarriti, oggetti ritrovati, oggetti perduti, ?perso, ?smarrimento
  lt: rasti daiktai, pamesti daiktai, pamečiau, radiniai
  lv: atrastas mantas, pazaudētas mantas, pazaudēts, atrasts
  mt: oġġetti mitlufa, mitluf, tlift
  nl: gevonden voorwerpen, verloren voorwerpen, ?verloren, ?gevonden, ?kwijt
  pl: rzeczy znalezione, biuro rzeczy znalezionych, zgubione rzeczy, zguba, zgubiłem
  pt: perdidos e achados, objetos perdidos, achados e perdidos, perdi
  ro: obiecte pierdute, obiecte găsite, acte pierdute
  sk: straty a nálezy, nájdené veci, stratené veci
  sl: izgubljeni predmeti, najdeni predmeti, izgubljen
  sv: hittegods, upphittade föremål, borttappat, borttappade saker, tappat
  see: citizen service office

appointment:
  bg: записване на час, запазване на час, запиши час, ?час
  cs: objednání termínu, rezervace termínu, objednat se, objednání na úřad, termín schůzky
  da: tidsbestilling, bestil tid, tid hos kommunen, book tid
  de: Terminvereinbarung, Terminbuchung, ?Termin, Termin buchen, Termin vereinbaren, Online-Termin
  el: ραντεβού, κλείσιμο ραντεβού, ραντεβού ΚΕΠ, κλείνω ραντεβού
  en: appointment, appointment booking, make an appointment, book appointment
  es: cita previa, ?cita, pedir cita, reservar cita
  et: aja broneerimine, vastuvõtuaeg, broneeri aeg, ajabroneering, vastuvõtuaja
  fi: ajanvaraus, varaa aika, aikavaraus, ajan varaaminen, ajanvarauksen, aikavarauksen
  fr: rendez vous, prise de rendez-vous, rdv, prendre rendez-vous, rendez-vous en ligne
  ga: coinne, coinne a dhéanamh, coinní
  hr: naručivanje termina, zakazivanje termina, naručiti se, termin, rezervirati termin
  hu: időpontfoglalás, időpont, időpontot foglalni, online időpont, időpontok
  it: appuntamento, prenotazione appuntamento, prenotare appuntamento, prenota appuntamento
  lt: išankstinė registracija, registracija vizitui, vizitas, susitikimo laikas
  lv: pieraksts, pierakstīties, vizīte, vizīšu
  mt: appuntament
  nl: afspraak, afspraak maken, online afspraak, afspraak gemeente
  pl: umawianie wizyt, rezerwacja wizyty, umówić wizytę, wizyta, rezerwacja terminu, kolejka online
  pt: marcação, agendamento, ?marcar, ?marcações, marcar atendimento
  ro: programare online, programări, programări online, fac programare
  sk: objednanie termínu, rezervácia termínu, objednať sa, objednanie na úrad
  sl: naročanje, rezervacija termina, naročiti se, termin, rezervirati termin
  sv: tidsbokning, boka tid, boka möte, tidsbeställning, drop-in
  see: citizen service office

public space:
  bg: обществено пространство, площад
  cs: veřejné prostranství, veřejný prostor, náměstí, prostranství
  da: byrum, offentligt rum, torv, plads i byen
  de: öffentlicher Raum, öffentlicher Platz, Sondernutzung
  el: δημόσιος χώρος, κοινόχρηστος χώρος, πλατεία
  en: public space, public realm, ?square, plaza, public square
  es: espacio público, vía pública, plaza, vías públicas
  et: avalik ruum, väljak, avalikud kohad
  fi: julkinen tila, yleiset alueet, aukio
  fr: espace public, voie publique, domaine public, place publique, voirie publique
  ga: spás poiblí, cearnóg, cearnóga, lár baile, cearnóige
  hr: javni prostor, javna površina, ?trg
  hu: közterület, köztér, ?tér, közterületek
  it: spazio pubblico, suolo pubblico, ?piazza, luogo pubblico
  lt: viešoji erdvė, aikštė, aikščių
  lv: publiskā ārtelpa, publiskā telpa, ?laukums
  mt: spazju pubbliku, pjazza, pjazez
  nl: openbare ruimte, ?plein
  pl: przestrzeń publiczna, plac miejski, rynek miasta
  pt: espaço público, via pública, praça, ?largo, domínio público municipal
  ro: spațiu public, domeniu public, piață publică, piețe publice, spații publice, scuar
  sk: verejné priestranstvo, verejný priestor, námestie
  sl: javni prostor, javna površina, ?trg
  sv: offentlig plats, allmän plats, torg, torgyta, allmänna platser
  see: urban planning, street furniture

street furniture:
  bg: градско обзавеждане, пейка
  cs: městský mobiliář, lavička, laviček
  da: byinventar, bænk, gadeinventar, siddebænk, parkbænk
  de: Stadtmobiliar, Straßenmobiliar, Sitzbank, Parkbank, Stadtmöbel
  el: αστικός εξοπλισμός, παγκάκι
  en: street furniture, bench, public bench, bus shelter
  es: mobiliario urbano, banco público, marquesina, bancos de calle
  et: linnamööbel, tänavamööbel, ?pink, pingid, linnamööbli, tänavamööbli
  fi: katukalusteet, ?penkki, puistonpenkki, ?penkin, puistonpenkin
  fr: mobilier urbain, banc public, banc, abribus
  ga: troscán sráide, binse sráide
  hr: urbana oprema, ?klupa, klupa u parku
  hu: utcabútor, ?pad, utcai pad
  it: arredo urbano, panchina, ?pensilina
  lt: mažoji architektūra, suoliukas
  lv: pilsētas labiekārtojums, soliņš
  mt: għamara tat-triq, bank tal-ġnien
  nl: straatmeubilair, bankje, bankjes, zitbank, picknickbank
  pl: mała architektura, ławka, ławek
  pt: mobiliário urbano, banco de jardim, abrigo de passageiros
  ro: mobilier urban, bancă stradală, bancă în parc, mobilier stradal, ?bănci
  sk: mestský mobiliár, lavička, lavičky v parku, lavičiek
  sl: urbana oprema, ?klop, klopi v parku, klopca
  sv: gatumöbler, parkbänk, sittbänk
  see: public space

public building:
  bg: обществена сграда, публична сграда, държавна собственост
  cs: veřejná budova, obecní majetek, státní majetek
  da: offentlig bygning, kommunale ejendomme
  de: öffentliches Gebäude, kommunale Liegenschaften, Behördengebäude, Amtsgebäude
  el: δημόσιο κτίριο, δημόσια ακίνητη περιουσία, δημόσια κτίρια, δημοτικά κτίρια
  en: public building, public property, municipal facility, government building
  es: edificio público, equipamiento público, patrimonio municipal, edificios municipales, dependencias municipales
  et: avalik hoone, riigivara, munitsipaalvara
  fi: julkinen rakennus, kunnan kiinteistöt
  fr: bâtiment public, équipement public, patrimoine immobilier public
  ga: foirgneamh poiblí, maoin phoiblí
  hr: javna zgrada, državna imovina
  hu: középület, önkormányzati vagyon, állami vagyon, középületek
  it: edificio pubblico, edifici pubblici, patrimonio immobiliare pubblico
  lt: viešasis pastatas, valstybės turtas, savivaldybės turtas
  lv: sabiedriska ēka, publiska ēka, pašvaldības īpašums
  mt: bini pubbliku, proprjetà pubblika
  nl: openbaar gebouw, overheidsgebouw, gemeentelijk vastgoed
  pl: budynek publiczny, mienie komunalne, budynek użyteczności publicznej, urzędowe budynki
  pt: edifício público, património municipal, equipamento coletivo, equipamentos municipais, edifícios municipais
  ro: clădire publică, patrimoniu public, clădiri publice, sedii publice
  sk: verejná budova, majetok mesta, majetok štátu
  sl: javna stavba, javna zgradba, občinsko premoženje
  sv: offentlig byggnad, offentliga lokaler, kommunala fastigheter
  see: building, municipality

public enterprise:
  bg: държавно предприятие, общинско предприятие
  cs: státní podnik, městská firma, příspěvková organizace
  da: offentlig virksomhed, statsejet selskab
  de: öffentliches Unternehmen, Stadtwerke, kommunales Unternehmen, Beteiligungsbericht
  el: δημόσια επιχείρηση, ΔΕΚΟ, δημοτική επιχείρηση, δημόσιες επιχειρήσεις
  en: public enterprise, state-owned enterprise, municipal company, state-owned company, public company, municipal enterprise
  es: empresa pública, empresa municipal, sociedad municipal
  et: riigiettevõte, munitsipaalettevõte
  fi: valtionyhtiö, kunnallinen liikelaitos, julkinen yritys
  fr: entreprise publique, régie municipale, société d'économie mixte, régie, établissement public
  ga: fiontar poiblí, comhlacht stáit
  hr: javno poduzeće, državno poduzeće, komunalno poduzeće
  hu: állami vállalat, önkormányzati cég, közszolgáltató
  it: impresa pubblica, società partecipata, azienda municipalizzata, società pubblica, società in house, partecipate
  lt: valstybės įmonė, savivaldybės įmonė, valstybės valdomos įmonės
  lv: valsts uzņēmums, kapitālsabiedrība, pašvaldības uzņēmums
  mt: intrapriża pubblika, kumpanija tal-istat
  nl: overheidsbedrijf, staatsbedrijf, gemeentebedrijf, overheidsbedrijven, staatsbedrijven, gemeentebedrijven
  pl: przedsiębiorstwo państwowe, spółka komunalna, spółka skarbu państwa, spółek komunalnych
  pt: empresa pública, empresa municipal, empresas municipais, ?estatal
  ro: întreprindere publică, regie autonomă, companie de stat, întreprinderi de stat
  sk: štátny podnik, mestský podnik
  sl: javno podjetje, državno podjetje
  sv: offentligt företag, statligt bolag, kommunalt bolag
  see: public administration

border control:
  bg: граничен контрол, гранично преминаване, граничен пункт, граничен, КПП, гранични
  cs: hraniční kontrola, hraniční přechod, hranice státu, celnice
  da: grænsekontrol, grænseovergang
  de: Grenzkontrolle, Grenzübergang
  el: συνοριακός έλεγχος, συνοριακή διέλευση
  en: border control, border crossing, schengen, border checks, passport control
  es: control fronterizo, paso fronterizo, Schengen, control de pasaportes
  et: piirikontroll, piiripunkt
  fi: rajavalvonta, rajanylitys, rajatarkastus, rajanylityksen, rajatarkastuksen
  fr: contrôle aux frontières, poste frontière, douanier frontière, Schengen, frontière contrôle
  ga: rialú teorann, trasnú teorann
  hr: granična kontrola, granični prijelaz, granica s BiH, carinik, carinici
  hu: határellenőrzés, határátkelő, útlevél-ellenőrzés
  it: controllo delle frontiere, valico di frontiera, ?frontiera, ?frontiere, Schengen, dogana frontiera
  lt: sienos kontrolė, pasienio kontrolės punktas
  lv: robežkontrole, robežšķērsošana, robežpunkts
  mt: kontroll fil-fruntieri, qsim tal-fruntiera
  nl: grenscontrole, grensovergang
  pl: kontrola graniczna, przejście graniczne, granica kraju, straż graniczna, kontrola na granicy
  pt: controlo de fronteiras, posto fronteiriço, Schengen, SEF
  ro: control la frontieră, punct de trecere a frontierei, punct de frontieră, puncte de trecere, vamă frontieră, Schengen
  sk: hraničná kontrola, hraničný priechod, hranice štátu, colnica
  sl: mejna kontrola, mejni prehod, meja s Hrvaško, carinik
  sv: gränskontroll, gränsövergång
  see: migration, visa

visa:
  bg: виза, разрешение за пребиваване, постоянно пребиваване, визов
  cs: vízum, povolení k pobytu, pobyt cizinců, trvalý pobyt
  da: visum, opholdstilladelse, visa, arbejdstilladelse
  de: Visum, Aufenthaltstitel, Aufenthaltserlaubnis, ?Visa, Aufenthaltsgenehmigung, Einreise
  el: βίζα, θεώρηση, άδεια διαμονής, διαβατήριο και βίζα, golden visa, άδεια παραμονής
  en: visa, residence permit, work permit, residence card
  es: visado, permiso de residencia, residencia legal, permiso de trabajo
  et: viisa, elamisluba, elamisloa
  fi: viisumi, oleskelulupa, oleskeluluvat, työlupa, työluvan
  fr: visa, titre de séjour, carte de séjour, permis de séjour
  ga: víosa, cead cónaithe, víosaí, cead oibre
  hr: viza, dozvola boravka, boravak stranaca, stalni boravak
  hu: vízum, tartózkodási engedély, vízumok, tartózkodás, munkavállalási engedély
  it: visto d'ingresso, permesso di soggiorno, ?visti, visto turistico, carta di soggiorno
  lt: viza, leidimas gyventi, leidimas laikinai gyventi
  lv: vīza, uzturēšanās atļauja, termiņuzturēšanās atļauja
  mt: viża, permess ta' residenza, permess tax-xogħol, single permit
  nl: visum, verblijfsvergunning, visa, verblijfstitel
  pl: wiza, zezwolenie na pobyt, karta pobytu, pobyt stały, pobyt czasowy
  pt: ?visto, autorização de residência, visto de residência, título de residência, autorizações de residência, AIMA
  ro: viză, permis de ședere, permise de ședere, viză turistică, permis de muncă
  sk: vízum, povolenie na pobyt, víza, pobyt cudzincov, trvalý pobyt cudzincov
  sl: vizum, dovoljenje za prebivanje, začasno prebivanje, vize
  sv: visum, uppehållstillstånd, ?visa, arbetstillstånd, inresetillstånd
  see: migration, border control

refugee:
  bg: бежанец, убежище, бежанци, търсещ убежище
  cs: uprchlík, azyl, azylant, uprchlíci, azylový
  da: flygtning, asyl, asylansøger, asylcenter, asylcentre
  de: Flüchtling, Asyl, Asylbewerber, Geflüchtete, Asylantrag, Flüchtlingsunterkunft
  el: πρόσφυγας, άσυλο, αιτών άσυλο, άσυλο προσφύγων, αιτούντες άσυλο
  en: refugee, asylum, asylum seeker, displaced persons
  es: refugiado, asilo, solicitante de asilo, protección internacional
  et: pagulane, varjupaigataotleja, pagulus, põgenik, pagulased
  fi: pakolainen, turvapaikka, turvapaikanhakija, pakolaiset, vastaanottokeskus, vastaanottokeskuksen
  fr: réfugié, asile, demandeur d'asile, demande d'asile, migrant
  ga: dídeanaí, tearmann, iarrthóir tearmainn, dídeanaithe, iarrthóirí tearmainn, cosaint idirnáisiúnta
  hr: izbjeglica, azil, tražitelj azila, azilant
  hu: menekült, menedékkérő, menedékjog, menekültek, menekülttábor, menedékkérelem
  it: rifugiato, asilo politico, richiedente asilo, profugo, ?migrante, ?asilo
  lt: pabėgėlis, prieglobstis, prieglobsčio
  lv: bēglis, patvērums, patvēruma meklētājs
  mt: refuġjat, ażil, persuna li tfittex ażil, refuġjati, migranti irregolari, protezzjoni internazzjonali
  nl: vluchteling, asiel, asielzoeker, azc, asielzoekerscentrum, asielaanvraag, asielzoekerscentra
  pl: uchodźca, azyl, azylant, azylanci
  pt: refugiado, asilo, requerente de asilo, proteção internacional
  ro: refugiat, azil, solicitant de azil, migranți, protecție internațională
  sk: utečenec, azyl, žiadateľ o azyl, utečenci, azylový, azylant
  sl: begunec, azil, prosilec za azil, begunci, azilni
  sv: flykting, asyl, asylsökande, asylboende, flyktingmottagning, asylansökan
  see: migration, integration of immigrants

integration of immigrants:
  bg: интеграция на мигранти, интеграция на чужденци
  cs: integrace cizinců, integrační kurz
  da: integration af indvandrere, integrationsindsats
  de: Integration von Zugewanderten, Integrationskurs, Migrationsberatung, Integrationskurse
  el: ένταξη μεταναστών, κοινωνική ένταξη, ένταξη προσφύγων
  en: integration of immigrants, integration of migrants, integration course, help for immigrants, migrant support, newcomers
  es: integración de inmigrantes, integración social, inclusión de inmigrantes, arraigo social, arraigo, cursos de integración
  et: lõimumine, sisserändajate lõimumine, kohanemine, lõimumise, kohanemise
  fi: kotoutuminen, kotouttaminen, kotoutumiskoulutus, kotoutua, kotoutumisen, kotouttamisen
  fr: intégration des immigrés, intégration des étrangers, étranger en France, OFII, cours d'intégration
  ga: lánpháirtiú imirceach
  hr: integracija stranaca, integracija migranata
  hu: bevándorlók integrációja, migránsok beilleszkedése
  it: integrazione degli immigrati, integrazione degli stranieri, corsi per stranieri, mediazione culturale
  lt: imigrantų integracija, užsieniečių integracija
  lv: imigrantu integrācija, sabiedrības integrācija
  mt: integrazzjoni tal-migranti
  nl: inburgering, integratie van migranten, inburgeringsexamen
  pl: integracja cudzoziemców, integracja migrantów, kursy integracyjne
  pt: integração de imigrantes, integração de migrantes, aulas para imigrantes, apoio a migrantes, apoio a imigrantes
  ro: integrarea migranților, integrarea străinilor, integrare imigranți, cursuri pentru refugiați
  sk: integrácia cudzincov, integrácia migrantov
  sl: vključevanje priseljencev, integracija tujcev
  sv: integration av nyanlända, etablering av nyanlända
  see: migration, refugee

education:
  bg: образование, обучение, образователен, преподаване, образователни
  cs: vzdělávání, vzdělání, školství, výuka, vzdělávací, učit se
  da: uddannelse, undervisning, læring, skolegang, undervise
  de: Bildung, Bildungswesen, Unterricht, Bildungseinrichtungen, ?lernen
  el: εκπαίδευση, παιδεία, εκπαιδευτικός, εκπαιδευτικά, μόρφωση
  en: education, teaching, educational, ?learning
  es: educación, enseñanza, educativo, pedagógico, docencia
  et: haridus, õpe, õpetamine, hariduslik, õppimine, haridusasutus, õppe
  fi: koulutus, opetus, kasvatus, opettaa, koulutukset, oppiminen, opiskelu
  fr: éducation, enseignement, éducatif, éducation nationale, pédagogie
  ga: oideachas, teagasc, oideachais
  hr: obrazovanje, obrazovni, odgoj, nastava, edukacija, školovanje, učenje
  hu: oktatás, köznevelés, oktatási, tanítás, ?tanulás, tanítani, tanulni
  it: istruzione, educazione, insegnamento, scolarizzazione, pedagogia
  lt: švietimas, ugdymas, ?mokymas, mokslas mokykloje, edukacija
  lv: izglītība, mācības, mācīties, mācīšana
  mt: edukazzjoni, tagħlim, edukattiv, studju
  nl: onderwijs, educatie, ?les, lesgeven, ?leren, opvoeding
  pl: edukacja, oświata, kształcenie, nauczanie, edukacyjny, ?nauka w szkole, uczyć
  pt: educação, ensino, educativo, educacional, pedagógico, educações
  ro: educație, învățământ, educațional, educativ, pedagogie, învățare
  sk: vzdelávanie, vzdelanie, školstvo, výučba, vzdelávací, učiť sa
  sl: izobraževanje, šolstvo, vzgoja, učenje, izobraževalni, poučevanje, šolanje
  sv: utbildning, undervisning, undervisa, lära
  see: school, university, vocational training

school:
  bg: училище, училищен, училища, учебно заведение, училищни
  cs: škola, školní, školský
  da: skole, folkeskole, friskole, privatskole, skoleliste
  de: Schule, schulisch, Schulstandort, Schulverzeichnis, Schulsuche
  el: σχολείο, σχολικός, σχολική μονάδα
  en: school, schools, schools near me
  es: escuela, colegio, centro educativo, escolar, centros escolares, cole
  et: kool, koolid, haridusasutused
  fi: koulu, oppilaitos, peruskoulu, yksityiskoulu, oppilaitokset
  fr: école, établissement scolaire, scolaire, scolarité
  ga: scoil, scoileanna, scoile, Gaelscoil, Gaelscoileanna
  hr: škola, školski
  hu: iskola, iskolai, magániskola, iskolakereső
  it: scuola, scolastico, istituto scolastico
  lt: mokykla, mokyklos
  lv: skola, izglītības iestāde, izglītības iestāžu
  mt: skola, skejjel
  nl: school, scholen, schoolgebouw, scholenlijst, schooltje
  pl: szkoła, szkolny, placówka oświatowa, placówek oświatowych
  pt: escola, escolar, estabelecimento de ensino, colégio
  ro: școală, școlar, unitate de învățământ, școli
  sk: škola, školský
  sl: šola, šolski
  sv: skola, skolor, skolenhet, skolan, friskola, skolregister
  see: education, primary school, secondary school

primary school:
  bg: основно училище, начално училище, начален курс, основни училища, ОУ
  cs: základní škola, první stupeň, základka, ZŠ, základek
  da: grundskole, indskoling, mellemtrin
  de: Grundschule, Volksschule, Primarschule
  el: δημοτικό σχολείο, πρωτοβάθμια εκπαίδευση, δημοτικό
  en: primary school, elementary school, primary education, primary pupils
  es: escuela primaria, educación primaria, CEIP, colegios de primaria, ?primaria, colegio público
  et: põhikool, algkool, põhikoolid, algklass, algkooli
  fi: alakoulu, ala-aste, ekaluokka
  fr: école primaire, école élémentaire, ?primaire
  ga: bunscoil, bunoideachas, bunscoileanna, bunscoile, bunoideachais
  hr: osnovna škola, osnovnoškolski, osnovnoškolac
  hu: általános iskola, alsó tagozat, elemi iskola
  it: scuola primaria, scuola elementare, elementari, scuole elementari
  lt: pradinė mokykla, pradinis ugdymas, progimnazija, pradinukas
  lv: pamatskola, sākumskola
  mt: skola primarja, edukazzjoni primarja, primarja
  nl: basisschool, basisonderwijs, lagere school, lager onderwijs
  pl: szkoła podstawowa, podstawówka, podstawówek
  pt: escola primária, escola básica, ensino básico, 1.º ciclo, ?primária, ensino fundamental
  ro: școală primară, școală gimnazială, învățământ primar, școli primare, clasa pregătitoare, școli gimnaziale, gimnaziu
  sk: základná škola, ZŠ, základka
  sl: osnovna šola, osnovnošolski
  sv: grundskola, lågstadium, mellanstadium, lågstadieskola
  see: school, kindergarten

secondary school:
  bg: гимназия, средно училище, СУ, средни училища
  cs: střední škola, gymnázium, gympl, SŠ
  da: gymnasium, ungdomsuddannelse, gymnasier, HF, STX
  de: weiterführende Schule, Gymnasium, Realschule, Gesamtschule, Gymnasien, Hauptschule, Oberschule
  el: γυμνάσιο, λύκειο, δευτεροβάθμια εκπαίδευση, γυμνάσια, ΕΠΑΛ
  en: secondary school, high school, secondary education, grammar school
  es: instituto de secundaria, educación secundaria, bachillerato, ?instituto, ESO, IES, ?secundaria
  et: gümnaasium, keskkool, keskkoolid
  fi: lukio, yläkoulu, toisen asteen koulutus, yläaste, toinen aste
  fr: collège, lycée, enseignement secondaire, collégien, lycéen
  ga: meánscoil, iar-bhunscoil, meánoideachas, meánscoileanna, iarbhunscoileanna, pobalscoil, gaelcholáiste
  hr: srednja škola, gimnazija, srednjoškolski
  hu: középiskola, gimnázium, gimnáziumok, technikum, technikumok
  it: scuola secondaria, scuola media, liceo, scuola superiore, ?superiori, istituto tecnico
  lt: gimnazija, vidurinė mokykla, vidurinis ugdymas
  lv: vidusskola, ģimnāzija
  mt: skola sekondarja, edukazzjoni sekondarja, sekondarja
  nl: middelbare school, voortgezet onderwijs, secundair onderwijs, havo, vwo, vmbo, middelbaar onderwijs, gymnasium, atheneum
  pl: szkoła średnia, liceum, szkoła ponadpodstawowa, licea
  pt: escola secundária, ensino secundário, liceu, ?secundário, ensino médio, liceus
  ro: liceu, colegiu național, învățământ secundar, licee, colegii naționale, liceal
  sk: stredná škola, gymnázium, SŠ, gympel, gymnázií
  sl: srednja šola, gimnazija, srednješolski
  sv: gymnasieskola, gymnasium, högstadium, gymnasieprogram, gymnasiet, gymnasier
  see: school, vocational training

pupil:
  bg: ученик, ученици, ученичка, първокласник, първокласници
  cs: žák, žáci, školák, žákyně, školáci
  da: elev, skoleelev, skolebørn, elevtal
  de: Schüler, Schülerzahlen, Schülerinnen, Schülerin, Schulkinder
  el: μαθητής, μαθητές
  en: pupil, schoolchild, school enrolment, schoolchildren, school students
  es: alumno, alumnado, escolarización, escolares, número de alumnos
  et: õpilane, õpilased
  fi: oppilas, oppilasmäärä, oppilaat, koululainen, koululaiset
  fr: élève, effectifs scolaires, écolier, nombre d'élèves
  ga: dalta, daltaí scoile, daltaí, scoláire, scoláirí
  hr: učenik, učenici, đak, đaci
  hu: tanuló, diák, iskolás, diákok
  it: alunno, alunni, iscritti a scuola, scolaro, studenti delle scuole
  lt: mokinys, mokiniai, moksleivis
  lv: skolēns, skolēni, izglītojamais, audzēknis
  mt: student tal-iskola, tfal tal-iskola
  nl: leerling, leerlingen, scholier, schoolkinderen, leerlingenaantallen
  pl: uczeń, uczniowie, uczniów, ucznia, uczennica
  pt: aluno, alunos, estudantes das escolas, número de alunos
  ro: elev, elevi, elevi în școli, număr de elevi
  sk: žiak, žiaci, školák, žiačka, školáci, žiačok
  sl: učenec, dijak, učenci, učenka
  sv: elev, skolelev, elever, skolbarn, elevantal
  see: school, student

teacher:
  bg: учител, преподавател, учителка, даскал
  cs: učitel, pedagog, učitelka, kantor, učitelek
  da: lærer, underviser, lærermangel, pædagog
  de: Lehrer, Lehrkraft, Lehrkräfte, Lehrerin, Lehrkräftemangel, Lehrermangel, Lehrerinnen, Lehrerstellen
  el: δάσκαλος, καθηγητής, αναπληρωτές
  en: teacher, teaching staff, schoolteacher
  es: profesor, docente, profesorado, maestro
  et: õpetaja, pedagoog, õpetajakoolitus, õpetajakoolitused
  fi: opettaja, opettajapula, ope, oven
  fr: enseignant, professeur, instituteur, enseignants, prof, institutrice
  ga: múinteoir, múinteoirí, oide, léachtóir, múinteora, léachtóirí, léachtóra
  hr: učitelj, nastavnik, ?profesor, nastavnici, učiteljica
  hu: tanár, pedagógus, tanító, tanárhiány, tanárnő
  it: insegnante, docente, professore, insegnanti, maestra
  lt: mokytojas, pedagogas, dėstytojas
  lv: skolotājs, pedagogs, pasniedzējs
  mt: għalliem, għalliema, edukatur, lecturer
  nl: leraar, docent, leerkracht, lerarentekort, juf, onderwijzer, lerares
  pl: nauczyciel, pedagog, nauczycielka, pedagodzy, nauczycielek
  pt: professor, docente, colocação de professores
  ro: ?profesor, cadru didactic, învățător, cadre didactice, profesoară, titularizare
  sk: učiteľ, pedagóg, učiteľka, učiteliek
  sl: učitelj, profesor, učiteljica, profesorica
  sv: lärare, pedagogisk personal, lärarbrist, fröken, lärarinna
  see: school, pupil

vocational training:
  bg: професионално образование, професионално обучение, чиракуване, професионална гимназия, чирак, техникум
  cs: odborné vzdělávání, učňovské školství, učiliště, učňák, učeň, SOU, učně
  da: erhvervsuddannelse, lærlinge, erhvervsskole, læreplads, EUD, lærepladser
  de: Berufsausbildung, Berufsschule, ?Lehre, Azubi, Auszubildende, Ausbildung, Lehrling
  el: επαγγελματική κατάρτιση, επαγγελματική εκπαίδευση, μαθητεία, ΙΕΚ, ΣΑΕΚ, κατάρτιση, επαγγελματικές σχολές
  en: vocational training, vocational education, apprenticeship, apprentice, vocational school, trade school, VET programme
  es: formación profesional, FP, aprendizaje profesional, ciclos formativos, módulos de FP, FP dual, grado superior
  et: kutseharidus, kutsekool, kutseõpe, kutsekoolid, kutseõppeasutus, õpipoiss, kutseõppe
  fi: ammatillinen koulutus, ammattikoulu, oppisopimus, amis, ammattioppilaitos, ammattiopisto, oppisopimuskoulutus
  fr: formation professionnelle, apprentissage, lycée professionnel, apprenti, CFA, BTS, CAP
  ga: gairmoideachas, gairmoiliúint, printíseacht, printíseachtaí, gairmoideachais
  hr: strukovno obrazovanje, strukovna škola, naukovanje, zanatska škola, naučnik, naučnici
  hu: szakképzés, szakiskola, tanulószerződés, szakközépiskola, szakmunkás, duális képzés, OKJ
  it: formazione professionale, apprendistato, istruzione professionale, apprendista, ITS, istituto professionale, corso professionale
  lt: profesinis mokymas, profesinė mokykla, pameistrystė, PRC, amato mokymas
  lv: profesionālā izglītība, arodskola, māceklība, tehnikums, profesionālās skolas, profesionālā vidusskola
  mt: taħriġ vokazzjonali, edukazzjoni vokazzjonali, apprendistat, MCAST, snajja'
  nl: beroepsonderwijs, beroepsopleiding, mbo, leerlingwezen, leerwerkplek, vakopleiding, roc
  pl: kształcenie zawodowe, szkoła zawodowa, technikum, praktyki zawodowe, technika, zawodówka, praktyki
  pt: formação profissional, ensino profissional, cursos profissionais, IEFP, curso profissional, aprendiz, escola profissional
  ro: formare profesională, învățământ profesional, ucenicie, școală profesională, curs de calificare, cursuri de calificare, ucenic
  sk: odborné vzdelávanie, odborná príprava, duálne vzdelávanie, učilište, učeň, SOU, učňovka
  sl: poklicno izobraževanje, poklicna šola, vajeništvo, vajenec, obvezna praksa, vajenca
  sv: yrkesutbildning, yrkesskola, yrkeshögskola, lärlingsutbildning, yrkesprogram, YH, lärling
  see: education, skills, adult education

adult education:
  bg: образование за възрастни, учене през целия живот, курсове за възрастни, вечерно училище, преквалификация
  cs: vzdělávání dospělých, celoživotní učení, kurzy pro dospělé, rekvalifikace, univerzita třetího věku
  da: voksenuddannelse, efteruddannelse, livslang læring, aftenskole, VUC, omskoling
  de: Erwachsenenbildung, Weiterbildung, Volkshochschule, lebenslanges Lernen, VHS, Umschulung, Volkshochschulkurse
  el: εκπαίδευση ενηλίκων, δια βίου μάθηση, ΚΔΒΜ
  en: adult education, lifelong learning, continuing education, evening classes, further education, continuous learning
  es: educación de adultos, formación continua, formación permanente, escuela de adultos, clases para adultos, formación para el empleo, reciclaje profesional
  et: täiskasvanuharidus, täiendkoolitus, elukestev õpe, täiskasvanute koolitus, täienduskoolitus, täiendkoolitused, täienduskoolitused
  fi: aikuiskoulutus, kansalaisopisto, elinikäinen oppiminen, kansanopisto, työväenopisto, täydennyskoulutus, jatkokoulutus
  fr: formation continue, formation des adultes, formation tout au long de la vie, CPF, ?formations, reconversion, cours du soir
  ga: oideachas aosach, foghlaim ar feadh an tsaoil, oideachas leanúnach, ranganna oíche
  hr: obrazovanje odraslih, cjeloživotno učenje, tečajevi za odrasle, pučko učilište, prekvalifikacija
  hu: felnőttképzés, felnőttoktatás, élethosszig tartó tanulás, esti iskola, továbbképzés, átképzés, népfőiskola
  it: educazione degli adulti, formazione continua, apprendimento permanente, corsi per adulti, CPIA, corsi serali, aggiornamento professionale
  lt: suaugusiųjų švietimas, mokymasis visą gyvenimą, suaugusiųjų mokymas, kvalifikacijos kėlimas, kvalifikacijos tobulinimas
  lv: pieaugušo izglītība, mūžizglītība, tālākizglītība, pieaugušo kursi, kvalifikācijas celšana
  mt: edukazzjoni għall-adulti, tagħlim tul il-ħajja, korsijiet għall-adulti, lifelong learning
  nl: volwasseneneducatie, volwassenenonderwijs, levenslang leren, bijscholing, volksuniversiteit, omscholing, avondschool
  pl: kształcenie dorosłych, kształcenie ustawiczne, edukacja dorosłych, uniwersytet trzeciego wieku, kursy dla dorosłych
  pt: educação de adultos, formação contínua, aprendizagem ao longo da vida, cursos para adultos, Centro Qualifica, RVCC, ensino noturno
  ro: educația adulților, formare continuă, educație permanentă, cursuri pentru adulți, reconversie profesională, seral
  sk: vzdelávanie dospelých, celoživotné vzdelávanie, kurzy pre dospelých, rekvalifikácia, univerzita tretieho veku, rekvalifikácií
  sl: izobraževanje odraslih, vseživljenjsko učenje, tečaji za odrasle, ljudska univerza
  sv: vuxenutbildning, fortbildning, livslångt lärande, komvux, folkhögskola, vuxenstudier, studieförbund
  see: education, vocational training

university:
  bg: университет, висше училище, висше образование, ВУЗ, факултет, висше
  cs: univerzita, vysoká škola, fakulta, VŠ, vejška
  da: universitet, videregående uddannelse, højskole, universiteter, fakultet, professionshøjskole, universitetsuddannelse
  de: Universität, Hochschule, Fachhochschule, Fakultät, Uni, FH, Hochschulstatistik
  el: πανεπιστήμιο, ανώτατη εκπαίδευση, ΑΕΙ, πανεπιστήμια, τριτοβάθμια εκπαίδευση, πανεπιστημιακός, ΤΕΙ
  en: university, higher education, faculty, uni, college
  es: universidad, educación superior, universitario, facultad, facultades, campus
  et: ülikool, kõrgkool, kõrgharidus, ülikoolid, TalTech, rakenduskõrgkool
  fi: yliopisto, korkeakoulu, ammattikorkeakoulu, AMK, tiedekunta
  fr: université, enseignement supérieur, universitaire, fac, grande école, campus
  ga: ollscoil, ardoideachas, ollscoileanna, ollscoile, coláiste, coláistí, DCU
  hr: sveučilište, fakultet, visoko obrazovanje, veleučilište
  hu: egyetem, főiskola, felsőoktatás, egyetemek, ?kar
  it: università, istruzione superiore, ateneo, universitario, facoltà, politecnico
  lt: universitetas, aukštoji mokykla, aukštasis mokslas, kolegija, VU, KTU
  lv: universitāte, augstskola, augstākā izglītība, koledža, RTU, LU
  mt: università, edukazzjoni għolja, universitajiet
  nl: universiteit, hogeschool, hoger onderwijs, hbo, faculteit
  pl: uniwersytet, uczelnia, szkoła wyższa, szkolnictwo wyższe, politechnika, akademia, wyższa uczelnia, uczelnie wyższe
  pt: universidade, ensino superior, universitário, faculdade, politécnico, campus
  ro: universitate, învățământ superior, facultate, universitar, universitate de stat
  sk: univerzita, vysoká škola, fakulta, VŠ, výška
  sl: univerza, fakulteta, visoko šolstvo
  sv: universitet, högskola, högre utbildning, lärosäte, fakultet
  see: education, student, research

student:
  bg: студент, студентски, студентка
  cs: student, studenti vysokých škol, studentka, vysokoškolák, studentek, vysokoškoláci
  da: studerende, universitetsstuderende, studenter, studiestart
  de: Student, Studierende, Studentenzahl, Studentin, Studentinnen
  el: φοιτητής, φοιτητές, σπουδαστής, φοιτητικός
  en: student, students, university student, undergraduates, ?study
  es: estudiante, estudiantes universitarios, alumno universitario
  et: üliõpilane, tudeng, üliõpilased
  fi: opiskelija, opiskelijat, opiskelijamäärä, ylioppilas, ylioppilaan
  fr: étudiant, étudiants, vie étudiante
  ga: mac léinn, mic léinn, mic léinn ollscoile, micléinn
  hr: student, studenti, studentica, studentski
  hu: egyetemi hallgató, hallgató, egyetemista
  it: studente, studenti universitari, studenti, studentessa, studiare
  lt: studentas, studentai
  lv: students, studenti
  mt: student, studenti universitarji
  nl: student, studenten
  pl: student, studenci, studentka, studencki, żak, studentek, studenckiego
  pt: estudante, estudantes universitários
  ro: student, studenți, student la facultate
  sk: študent, študenti vysokých škôl, študentka, vysokoškolák, študentiek, vysokoškoláci
  sl: študent, študenti, študentka, študentski
  sv: student, högskolestudent, studerande, studentantal
  see: university, scholarship

degree programme:
  bg: специалност, бакалавър, магистър, магистратура, следвам, бакалаври, магистри
  cs: studijní program, studijní obor, bakalář, studium, obor studia, magistr, studovat
  da: bachelor, kandidatuddannelse, studieretning, bacheloruddannelse, kandidat, master, studier
  de: Studiengang, ?Studium, Hochschulabschluss, Bachelor, studieren, Master, Studiengänge, Studienangebot
  el: πρόγραμμα σπουδών, πτυχίο, μεταπτυχιακό, σπουδές, μάστερ, διδακτορικό, πτυχία
  en: degree programme, study programme, bachelor, master's degree, ?degree, ?degrees, masters
  es: titulación, grado universitario, máster, plan de estudios, ?grado, carreras universitarias, ?carrera, oferta académica, oferta de estudios
  et: õppekava, bakalaureus, magistriõpe, kraadiõpe, magister, doktorantuur, erialad
  fi: tutkinto-ohjelma, tutkinto, maisteri, tutkinnot, kandidaatti, opiskella, opintolinja
  fr: diplôme, ?filière, cursus, licence universitaire, master, études supérieures, formation diplômante, offre de formation
  ga: clár céime, céim ollscoile, céim, céimeanna, máistreacht, CAO, máistreachta
  hr: studijski program, diploma, studij, studirati, diplomski, magisterij
  hu: ?szak, diploma, alapképzés, mesterképzés, alapszak, mesterszak
  it: corso di laurea, laurea, laureati, ?master, laurea magistrale, corsi di studio, offerta formativa
  lt: studijų programa, bakalauras, magistrantūra, studijos, magistras
  lv: studiju programma, bakalaurs, maģistrs, studijas, maģistrantūra, doktorantūra
  mt: kors universitarju, lawrja, degree, masters, dottorat
  nl: opleiding, studierichting, bacheloropleiding, masteropleiding, bachelor, master, ?studie, studieaanbod, onderwijsaanbod
  pl: kierunek studiów, studia, dyplom, studiów, kierunki studiów, magister, licencjat, oferta studiów
  pt: curso superior, licenciatura, mestrado, graduação, pós-graduação, doutoramento, graduações
  ro: program de studii, licență universitară, masterat, diplomă, licență facultate, doctorat
  sk: študijný program, študijný odbor, bakalár, štúdium, magister, študovať, štúdia
  sl: študijski program, diploma, magisterij, študij, študirati, diplomska, bolonjski študij
  sv: utbildningsprogram, examen, kandidatprogram, kandidatexamen, masterprogram, program på högskola, studera
  see: university, exam

exam:
  bg: изпит, матура, ?оценки, тест в училище, НВО
  cs: zkouška, maturita, přijímací zkoušky, přijímačky, test ve škole, maturitní, zkoušek
  da: eksamen, ?karakterer, ?prøve, eksamener, terminsprøve
  de: ?Prüfung, Abitur, Matura, Schulnoten, Abiturnoten, Klausur
  el: εξετάσεις, πανελλαδικές εξετάσεις, βαθμολογία, εξέταση μαθητών, πανελλήνιες, βαθμοί
  en: exam, examination, school grades, exam results, ?grades, school exams
  es: examen, selectividad, calificaciones, exámenes, EBAU, ?notas, pruebas de acceso
  et: riigieksam, eksam, ?hinded, tasemetöö
  fi: ?koe, ylioppilastutkinto, arvosanat, tentti, ylioppilaskirjoitukset, kokeet, todistukset
  fr: examen, baccalauréat, brevet des collèges, résultats d'examens, concours d'entrée, ?épreuves, ?bac
  ga: scrúdú, ardteistiméireacht, torthaí scrúduithe, scrúduithe, ardteist, teastas sóisearach, scrúdaithe
  hr: ispit, državna matura, ?ocjene, matura, test u školi
  hu: vizsga, érettségi, osztályzat, érettségi vizsga, osztályzatok
  it: esame, esame di maturità, esame di stato, voti scolastici, maturità, prova d'esame, test d'ingresso
  lt: egzaminas, brandos egzaminas, VBE, pažymiai
  lv: eksāmens, centralizētie eksāmeni, atzīmes
  mt: eżami, riżultati tal-eżamijiet, SEC, MATSEC, riżultati
  nl: examen, eindexamen, tentamen, ?toets, examens, eindexamens, proefwerk
  pl: egzamin, matura, egzamin ósmoklasisty, sprawdzian, ósmoklasista, ósmoklasiści
  pt: ?exame, exames nacionais, provas de aferição, ?provas, ?notas, teste escolar, média de entrada
  ro: examen, bacalaureat, evaluare națională, ?teste, note la examen
  sk: skúška, maturita, testovanie žiakov, prijímačky, písomka, skúšok, písomiek
  sl: izpit, matura, ?ocene, maturitetni, preizkus znanja, testi v šoli
  sv: ?prov, nationella prov, ?betyg, tentamen, högskoleprov, tentor, nationellt prov
  see: school, pupil

scholarship:
  bg: стипендия
  cs: stipendium
  da: stipendium, legat, ?SU, stipendier, studielån
  de: Stipendium, BAföG, Studienförderung, Stipendien, Stipendienanträge
  el: υποτροφία, υποτροφίες, ΙΚΥ, Erasmus
  en: scholarship, student grant, student loan, fellowship, bursary
  es: ?beca, becas, becas de estudio, becas universitarias, becas MEC
  et: stipendium, õppetoetus, Erasmus, õppetoetused
  fi: stipendi, apuraha, opintotuki, opintolaina, opintotuen
  fr: bourse d'études, boursier, bourse étudiante, bourse scolaire, Crous
  ga: scoláireacht, deontas mac léinn, scoláireachtaí, SUSI, deontais mac léinn, Erasmus
  hr: stipendija
  hu: ösztöndíj, diákhitel, tanulmányi ösztöndíj
  it: borsa di studio, borse di studio, diritto allo studio, dote scuola
  lt: stipendija, Erasmus
  lv: stipendija, studiju kredīts, Erasmus
  mt: boroż ta' studju, skolarxip, borża ta' studju, skolarxips, stipendju, Erasmus
  nl: studiebeurs, ?beurs, studiefinanciering, studietoelage, DUO, studiebeurzen
  pl: stypendium, stypendia, kredyt studencki, stypendiów, pomoc materialna dla studentów
  pt: bolsa de estudo, bolsas, bolseiro, bolsa de mérito, bolsa universitária
  ro: ?bursă, burse studenți, burse, bursă de merit, bursă socială, burse școlare
  sk: štipendium, štipendiá, štipendií
  sl: štipendija
  sv: stipendium, studiemedel, studiestöd, stipendier, CSN, studielån
  see: student, subsidy

learning materials:
  bg: учебник, учебни материали, учебна програма, учебници, учебно помагало, работни листове
  cs: učebnice, výukové materiály, učební osnovy, učebnice pro školy, pracovní listy
  da: læremidler, lærebog, læseplan, skolebøger
  de: Lernmaterial, Schulbuch, Unterrichtsmaterial, Lehrplan, Arbeitsblätter, OER
  el: εκπαιδευτικό υλικό, σχολικό βιβλίο, αναλυτικό πρόγραμμα, σχολικά βιβλία, ασκήσεις μαθητών, διδακτικό υλικό
  en: learning materials, textbook, curriculum, educational resources, school books, teaching materials, worksheets
  es: material didáctico, libro de texto, recursos educativos, currículo, apuntes, ejercicios, material escolar
  et: õppematerjal, õpik, õppematerjalid, e-koolikott, töövihik
  fi: oppimateriaali, oppikirja, opetussuunnitelma, koulukirjat, opetusmateriaali
  fr: ressources pédagogiques, manuel scolaire, programme scolaire, fournitures scolaires, ?exercices
  ga: ábhar foghlama, téacsleabhar, curaclam, téacsleabhair, áiseanna teagaisc, nótaí scoile
  hr: udžbenik, nastavni materijali, kurikulum, udžbenici, radna bilježnica, radni listići
  hu: tananyag, tankönyv, tanterv, feladatlap, munkafüzet, munkafüzetek
  it: materiale didattico, libro di testo, risorse educative, libri scolastici, ?esercizi, programma scolastico
  lt: mokymosi medžiaga, vadovėlis, ugdymo programa, pratybos
  lv: mācību materiāli, mācību grāmata, mācību līdzekļi, darba burtnīca
  mt: materjal tat-tagħlim, kotba tal-iskola, kurrikulu, noti tal-iskola, materjal edukattiv
  nl: lesmateriaal, leermiddelen, schoolboek, leerplan, lesboek, werkbladen
  pl: materiały edukacyjne, podręcznik, podstawa programowa, lektury, materiały dydaktyczne, scenariusz lekcji
  pt: material didático, manual escolar, recursos educativos, manuais escolares, livros escolares, material escolar, exercícios
  ro: materiale didactice, manual școlar, programă școlară, manuale școlare, rechizite, manuale digitale, ?exerciții
  sk: učebné materiály, učebnica, učebné osnovy, učebnice pre školy, pracovné listy
  sl: učno gradivo, učbenik, učni načrt, delovni zvezek, delovni listi
  sv: läromedel, lärobok, läroplan, läroböcker, skolböcker, övningsuppgifter
  see: education, e-learning

e-learning:
  bg: електронно обучение, дистанционно обучение, онлайн курс, e-learning, онлайн обучение, онлайн уроци, Moodle
  cs: elearning, distanční výuka, online kurz, e-learning, online výuka, kurzy online, Moodle, dálkové studium
  da: e-læring, fjernundervisning, onlinekursus, e-learning, Moodle, onlineundervisning, onlinekurser
  de: E-Learning, Lernplattform, Onlinekurs, Fernunterricht, Moodle, Online-Kurs, Online-Lernen
  el: ηλεκτρονική μάθηση, εξ αποστάσεως εκπαίδευση, τηλεκπαίδευση, e-learning, Moodle, τηλεκπαίδευση σχολείου, online μαθήματα
  en: e-learning, online course, distance learning, LMS, elearning, MOOC, online learning
  es: aprendizaje en línea, teleformación, formación online, aula virtual, elearning, cursos online, clases online, campus virtual
  et: e-õpe, kaugõpe, veebikursus, e-kursus, Moodle, distantsõpe, veebikoolitus
  fi: verkko-opetus, etäopetus, verkkokurssi, oppimisalusta, Moodle, e-learning, verkko-oppiminen
  fr: formation en ligne, apprentissage en ligne, enseignement à distance, MOOC, elearning, cours en ligne, formation à distance
  ga: ríomhfhoghlaim, cianfhoghlaim, cúrsa ar líne, cúrsaí ar líne, Moodle, foghlaim ar líne
  hr: e-učenje, učenje na daljinu, online tečaj, e-learning, online nastava, Moodle
  hu: e-tanulás, távoktatás, online tanfolyam, e-learning, Moodle, online kurzus, online oktatás
  it: e-learning, didattica a distanza, corso online, lezioni online, formazione online, DAD, Moodle
  lt: e. mokymasis, nuotolinis mokymas, internetiniai kursai, nuotolinės studijos, Moodle, kursai internetu
  lv: e-mācības, tālmācība, tiešsaistes kurss, Moodle, attālinātās mācības
  mt: tagħlim elettroniku, tagħlim mill-bogħod, kors online, korsijiet onlajn, Moodle, online course
  nl: e-learning, afstandsonderwijs, leerplatform, online cursus, online leren, Moodle, online cursussen
  pl: e-learning, nauczanie zdalne, kurs online, platforma edukacyjna, nauka online, lekcje online, Moodle
  pt: ensino à distância, aprendizagem eletrónica, curso online, elearning, aulas online, formação online, Moodle
  ro: e-learning, învățământ la distanță, curs online, cursuri online, școală online, lecții online, Moodle
  sk: e-learning, dištančné vzdelávanie, online kurz, online výučba, elearning, kurzy online, Moodle
  sl: e-učenje, učenje na daljavo, spletni tečaj, e-izobraževanje, Moodle, online tečaj
  sv: e-lärande, distansutbildning, distansundervisning, lärplattform, Moodle, onlinekurs, e-learning
  see: education, learning materials

course:
  bg: курс, семинар, квалификационен курс, обучения, уъркшоп, лекция
  cs: kurz, školení, seminář, workshop, školit, přednáška, přednášek
  da: kursus, seminar, kurser, workshop, foredrag, kursusudbyder
  de: ?Kurs, Schulung, Seminar, Fortbildung, Kurse, Workshop, Lehrgang, Kursangebot
  el: σεμινάριο, επιμόρφωση, σεμινάρια, μαθήματα, κύκλος μαθημάτων, workshop
  en: course, training course, seminar, ?workshop, ?classes, training
  es: ?curso, cursillo, seminario, cursos de formación, ?talleres, taller formativo
  et: kursus, koolitus, seminar, kursused, koolitused, koolitaja, õpituba
  fi: kurssi, koulutustilaisuus, seminaari, workshop, luento, työpaja, koulutustilaisuuden
  fr: ?cours, stage de formation, séminaire, ?atelier, formation courte
  ga: cúrsa, cúrsa oiliúna, seimineár, cúrsaí, ranganna, rang, oiliúint
  hr: tečaj, seminar, osposobljavanje, radionica, predavanje
  hu: tanfolyam, képzés, szeminárium, tanfolyamok, kurzus, workshop, szemináriumok
  it: ?corso, ?corsi, seminario, corso di formazione, laboratorio didattico
  lt: kursai, seminaras, ?mokymai
  lv: kursi, apmācība, seminārs, lekcija, meistarklase
  mt: kors, kors ta' taħriġ, seminar, taħriġ, seminars, workshop, lezzjonijiet
  nl: cursus, ?training, seminar, cursussen, workshop, ?lessen
  pl: ?kurs, szkolenie, seminarium, szkolić, seminaria
  pt: ?curso, ação de formação, seminário, workshop, formações, cursos de formação
  ro: ?curs, instruire, seminar, ?cursuri, curs de formare, traininguri, training
  sk: kurz, školenie, seminár, workshop, prednáška, školiť, prednášok
  sl: tečaj, usposabljanje, seminar, delavnica, predavanje, seminarji
  sv: ?kurs, utbildningstillfälle, seminarium, kurser, workshop, föreläsning, kursplats
  see: adult education, e-learning

school holidays:
  bg: училищна ваканция, ?ваканция, лятна ваканция, зимна ваканция
  cs: školní prázdniny, ?prázdniny, letní prázdniny, vánoční prázdniny, jarní prázdniny
  da: skoleferie, skoleferier, efterårsferie, vinterferie, sommerferie, ?ferie
  de: Schulferien, ?Ferien, Ferienkalender
  el: σχολικές διακοπές, σχολικές αργίες, διακοπές σχολείων
  en: school holidays, school calendar, term dates, school vacation, half term
  es: vacaciones escolares, calendario escolar, vacaciones de Navidad, vacaciones del colegio
  et: koolivaheaeg, koolivaheajad, vaheaeg, vaheaja
  fi: koululomat, koulujen loma-ajat, hiihtoloma, syysloma, kesäloma, ?loma
  fr: vacances scolaires, calendrier scolaire, dates des vacances, zone de vacances
  ga: laethanta saoire scoile, féilire scoile, saoire scoile, laethanta saoire
  hr: školski praznici, školski kalendar, praznici u školi, zimski praznici, ljetni praznici, raspust
  hu: iskolai szünet, tanítási szünet, nyári szünet, őszi szünet, tavaszi szünet, téli szünet, ?vakáció
  it: vacanze scolastiche, calendario scolastico, vacanze di Natale, chiusura scuole
  lt: mokinių atostogos, moksleivių atostogos, atostogos mokiniams
  lv: skolēnu brīvlaiks, brīvlaiks
  mt: vaganzi tal-iskola
  nl: schoolvakantie, schoolvakanties, herfstvakantie, zomervakantie
  pl: ?ferie, ferie zimowe, kalendarz roku szkolnego, wakacje, przerwa świąteczna
  pt: férias escolares, calendário escolar, férias da Páscoa, férias de Natal
  ro: vacanță școlară, calendar școlar, vacanțe școlare, vacanța de vară, structura anului școlar
  sk: školské prázdniny, ?prázdniny, letné prázdniny, jarné prázdniny, vianočné prázdniny
  sl: šolske počitnice, šolski koledar, počitnice v šoli, poletne počitnice, krompirjeve počitnice
  sv: skollov, läsårstider, sportlov, höstlov, sommarlov, jullov
  see: school, public holiday

school meals:
  bg: училищно хранене, училищен стол, столова, обяд в училище, закуска в училище
  cs: školní jídelna, školní stravování, ?jídelníček, jídelna, školní obědy, obědy, školních jídelen
  da: skolemad, skolemadsordning
  de: Schulverpflegung, Schulessen, ?Mensa, Schulkantine, Mensaessen, Schulmensa
  el: σχολικά γεύματα, σχολικό κυλικείο
  en: school meals, school canteen, school lunch, school dinners, canteen, free school meals
  es: comedor escolar, menú escolar, comedores escolares, comedor del colegio, beca comedor
  et: koolilõuna, koolitoit, koolisöökla, koolitoidu, koolitoitu
  fi: kouluruoka, kouluruokailu, kouluruoan, ruokala
  fr: cantine scolaire, restauration scolaire, cantine, menu de cantine, repas scolaire
  ga: béilí scoile, ceaintín scoile
  hr: školska prehrana, školska kuhinja, školski obrok, užina, marenda
  hu: közétkeztetés, iskolai étkeztetés, ?menza, iskolai ebéd, menza befizetés
  it: mensa scolastica, refezione scolastica, ?mensa, menu mensa, buoni pasto scuola
  lt: mokinių maitinimas, mokyklos valgykla
  lv: skolēnu ēdināšana, skolas ēdnīca
  mt: ikel tal-iskola, kantin tal-iskola
  nl: schoolmaaltijd, schoolkantine
  pl: stołówka szkolna, żywienie w szkołach, obiady szkolne, obiady, stołówka, stołówek szkolnych, stołówek
  pt: refeições escolares, cantina escolar, refeitório escolar, ?cantina, refeitório, merenda escolar, almoço na escola
  ro: cantină școlară, masă caldă la școală, ?cantină, corn și lapte, masă la școală
  sk: školská jedáleň, školské stravovanie, jedáleň, obedy, školské obedy, jedálne, kantína
  sl: šolska prehrana, šolska kuhinja, malica, kosilo v šoli, šolska malica
  sv: skolmat, skollunch, skolmåltid, skolmatsal, bamba, skolmatsedel
  see: school, food

special needs education:
  bg: специално образование, приобщаващо образование, специални образователни потребности, СОП, помощно училище, ресурсен учител
  cs: speciální vzdělávání, speciální škola, inkluze ve vzdělávání, inkluze, SVP žáci
  da: specialundervisning, specialskole
  de: Sonderpädagogik, Förderschule, inklusive Schule, sonderpädagogischer Förderbedarf
  el: ειδική αγωγή, ειδικό σχολείο, μαθησιακές δυσκολίες
  en: special needs education, special school, inclusive education, special educational needs, SEN, special needs
  es: educación especial, educación inclusiva, necesidades educativas especiales, NEE, alumnos con discapacidad
  et: hariduslik erivajadus, erikool, kaasav haridus, tugiõpe, erikooli, tugiõppe
  fi: erityisopetus, erityiskoulu, inklusiivinen opetus, erityisopetuksen
  fr: éducation spécialisée, école inclusive, enseignement adapté, élèves handicapés, AESH, ULIS
  ga: oideachas speisialta, scoil speisialta, riachtanais speisialta
  hr: posebno obrazovanje, učenici s teškoćama, inkluzivno obrazovanje, posebne potrebe, asistent u nastavi
  hu: gyógypedagógia, sajátos nevelési igény, inkluzív oktatás, gyógypedagógiák
  it: educazione speciale, sostegno scolastico, inclusione scolastica, insegnante di sostegno, alunni disabili
  lt: specialusis ugdymas, specialieji ugdymosi poreikiai, įtraukusis ugdymas
  lv: speciālā izglītība, iekļaujošā izglītība, speciālā skola
  mt: edukazzjoni speċjali, edukazzjoni inklużiva
  nl: speciaal onderwijs, passend onderwijs, buitengewoon onderwijs
  pl: kształcenie specjalne, szkoła specjalna, edukacja włączająca, SPE
  pt: educação especial, educação inclusiva, ensino especial, necessidades educativas especiais, NEE, alunos com deficiência
  ro: învățământ special, educație specială, educație incluzivă, cerințe educaționale speciale, copii cu CES
  sk: špeciálna škola, špeciálne vzdelávanie, inkluzívne vzdelávanie, inklúzia, inklúzií
  sl: ?posebne potrebe, šola s prilagojenim programom, inkluzivno izobraževanje, posebna šola, OPP
  sv: specialpedagogik, anpassad grundskola, särskola
  see: school, disability

literacy:
  bg: грамотност, четивна грамотност, PISA, четене, четене и писане
  cs: gramotnost, čtenářská gramotnost, PISA, čtení, psaní a čtení
  da: læsefærdigheder, læsekompetence, PISA
  de: Lesekompetenz, Alphabetisierung, Schulleistungsstudie, PISA
  el: αλφαβητισμός, εγγραμματισμός, PISA
  en: literacy, reading skills, numeracy, PISA, learn to read, illiteracy, reading
  es: alfabetización, comprensión lectora, PISA, leer y escribir, analfabetismo, ?lectura
  et: kirjaoskus, funktsionaalne lugemisoskus, PISA
  fi: lukutaito, luetun ymmärtäminen, PISA, lukutaidon
  fr: alphabétisation, illettrisme, littératie, PISA, lecture écriture, apprendre à lire
  ga: litearthacht, uimhearthacht, PISA, léamh agus scríobh
  hr: pismenost, čitalačka pismenost, PISA, čitanje, čitanje i pisanje
  hu: írástudás, szövegértés, PISA
  it: alfabetizzazione, competenze di lettura, PISA, imparare a leggere, analfabetismo, leggere e scrivere
  lt: raštingumas, skaitymo gebėjimai, PISA
  lv: lasītprasme, rakstpratība, PISA
  mt: litteriżmu, alfabetizzazzjoni, PISA
  nl: geletterdheid, laaggeletterdheid, leesvaardigheid, PISA
  pl: umiejętność czytania, alfabetyzacja, analfabetyzm, PISA, czytanie, pisanie i czytanie
  pt: alfabetização, literacia, analfabetismo, PISA, aprender a ler, ?leitura
  ro: alfabetizare, analfabetism, competențe de citire, PISA, învăț să citesc, ?citit, analfabet
  sk: čitateľská gramotnosť, gramotnosť, PISA, čítanie, písanie a čítanie
  sl: pismenost, bralna pismenost, PISA, branje, branje in pisanje
  sv: läskunnighet, läsförståelse, PISA
  see: education, pupil

research:
  bg: научни изследвания, изследване, научноизследователска дейност, изследователски
  cs: výzkum, výzkumný, věda a výzkum, výzkumy, bádání, výzkumná činnost
  da: forskning, forsknings- og udvikling, R&D, FoU, forskningsresultater, forske
  de: Forschung, Forschung und Entwicklung, FuE, F&E
  el: έρευνα, επιστημονική έρευνα, ερευνητικός
  en: research, research and development, R&D, researching
  es: investigación, investigación y desarrollo, I+D, I+D+i, CSIC, investigar, investigaciones
  et: teadusuuringud, teadus- ja arendustegevus, teadus- ja arendustöö, uurimistöö
  fi: tutkimus, tutkimus- ja kehitystoiminta, TKI, tutkia, tutkimukset, T&K
  fr: recherche scientifique, recherche et développement, R&D, recherches, CNRS
  ga: taighde, taighde agus forbairt, staidéar, taighdeoirí
  hr: istraživanje, znanstveno istraživanje, istraživanje i razvoj, istraživački
  hu: kutatás, kutatás-fejlesztés, K+F, kutatni, K+F+I
  it: ricerca scientifica, ricerca e sviluppo, R&S, CNR, ricerca e innovazione, ?ricerca, ?ricerche
  lt: moksliniai tyrimai, mokslo tyrimas, MTEP, tyrimai
  lv: pētniecība, pētījums, pētniecība un attīstība, pētīt
  mt: riċerka, riċerka u żvilupp
  nl: wetenschappelijk onderzoek, onderzoek en ontwikkeling, onderzoek, R&D
  pl: badania naukowe, badania i rozwój, B+R, ?badania, badawczy
  pt: investigação científica, investigação e desenvolvimento, I+D, ?investigação, ?pesquisa, pesquisa científica, FCT
  ro: cercetare, cercetare-dezvoltare, cercetare științifică, cercetări, CDI
  sk: výskum, výskum a vývoj, vedecký výskum, výskumný, bádanie
  sl: raziskave, raziskovanje, raziskave in razvoj, raziskovalni
  sv: forskning, forskning och utveckling, FoU, R&D, forska
  see: science, research project, university

science:
  bg: наука, научен, научни
  cs: věda, vědecký, vědní
  da: videnskab, videnskabelig, naturvidenskab
  de: Wissenschaft, wissenschaftlich
  el: επιστήμη, επιστημονικός
  en: science, scientific, natural science
  es: ciencia, científico, científica, divulgación científica
  et: teadus, teaduslik, teadused
  fi: tiede, tieteellinen, tieteet, tieteellisen
  fr: science, scientifique
  ga: eolaíocht, eolaíoch, eolaíochta
  hr: znanost, znanstveni, nauka
  hu: tudomány, tudományos
  it: scienza, scientifico, scienze
  lt: mokslas, mokslinis
  lv: zinātne, zinātnisks
  mt: xjenza, xjentifiku
  nl: wetenschap, wetenschappelijk
  pl: nauka, naukowy, nauce
  pt: ciência, científico
  ro: știință, științific
  sk: veda, vedecký, vedný, vied
  sl: znanost, znanstven
  sv: vetenskap, vetenskaplig
  see: research, university

research project:
  bg: научен проект, изследователски проект
  cs: výzkumný projekt, grantový projekt
  da: forskningsprojekt, forskningsmidler, Horizon Europe, forskningsbevilling
  de: Forschungsprojekt, Forschungsförderung, Drittmittel, Horizon Europe
  el: ερευνητικό έργο, ερευνητικό πρόγραμμα
  en: research project, research grant, research funding
  es: proyecto de investigación, ayudas a la investigación, proyectos I+D
  et: teadusprojekt, uurimisprojekt, teadusprojekti, uurimisprojekti
  fi: tutkimushanke, tutkimusprojekti, tutkimusrahoitus, Suomen Akatemia, Horisontti Eurooppa, tutkimusrahoituksen
  fr: projet de recherche, financement de la recherche, ANR, appel à recherche
  ga: tionscadal taighde, maoiniú taighde
  hr: istraživački projekt, znanstveni projekt
  hu: kutatási projekt, kutatási pályázat, kutatási projektek, OTKA, NKFIH, Horizont Európa
  it: progetto di ricerca, finanziamento della ricerca, PRIN, bando di ricerca
  lt: mokslinių tyrimų projektas, mokslo projektas
  lv: pētniecības projekts, pētījumu projekts
  mt: proġett ta' riċerka, finanzjament tar-riċerka
  nl: onderzoeksproject, onderzoeksfinanciering, NWO, Horizon Europe
  pl: projekt badawczy, grant badawczy
  pt: projeto de investigação, financiamento da investigação, projeto de pesquisa, projetos FCT
  ro: proiect de cercetare, grant de cercetare, granturi de cercetare, UEFISCDI
  sk: výskumný projekt, výskumný grant
  sl: raziskovalni projekt, financiranje raziskav
  sv: forskningsprojekt, forskningsanslag, forskningsfinansiering, Vetenskapsrådet, Vinnova, Horisont Europa
  see: research

scientist:
  bg: учен, изследовател
  cs: vědec, výzkumník, vědci, výzkumníci, badatel
  da: forsker, videnskabsmand, videnskabskvinde, videnskabsmænd
  de: Wissenschaftler, Forscher, Forschende, Wissenschaftlerin, Forscherin, Forscherinnen
  el: επιστήμονας, ερευνητής
  en: scientist, researcher, researchers
  es: investigador, científicos
  et: teadlane, uurija, teadlased, teadur
  fi: tutkija, tiedemies, tiedemiehen
  fr: chercheur, scientifiques, chercheuse, savant
  ga: eolaí, taighdeoir, eolaithe, taighdeora
  hr: znanstvenik, istraživač, znanstvenici
  hu: tudós, kutató
  it: ricercatore, scienziato, ricercatori, scienziati, ricercatrice
  lt: mokslininkas, tyrėjas
  lv: zinātnieks, pētnieks
  mt: xjenzat, riċerkatur, xjenzati
  nl: wetenschapper, onderzoeker
  pl: naukowiec, badacz, naukowcy
  pt: investigador, cientista, pesquisador, pesquisadores
  ro: cercetător, om de știință, cercetători, savant, oameni de știință
  sk: vedec, výskumník, vedci, výskumníci, bádateľ
  sl: znanstvenik, raziskovalec, raziskovalci, znanstvenica
  sv: forskare, vetenskapsman, vetenskapskvinna
  see: research, university

scientific publication:
  bg: научна публикация, научна статия, научно списание, докторат, дисертация, дипломна работа
  cs: vědecká publikace, odborný článek, vědecký časopis, vědecké články, disertace, diplomka, diplomová práce
  da: videnskabelig artikel, forskningspublikation, tidsskriftsartikel, ph.d.-afhandling, afhandling, videnskabelige artikler, tidsskriftsartikler
  de: wissenschaftliche Publikation, Fachartikel, Fachzeitschrift, Dissertation, ?Paper, Doktorarbeit, ?Studie, Zeitschriftenartikel
  el: επιστημονική δημοσίευση, επιστημονικό άρθρο, διδακτορική διατριβή, διατριβή
  en: scientific publication, journal article, research paper, thesis, scientific articles, academic papers, scientific journal
  es: publicación científica, artículo científico, tesis doctoral, publicaciones científicas, revista científica, tesis
  et: teadusartikkel, teaduspublikatsioon, doktoritöö, teadusartiklid, magistritöö, väitekiri, väitekirja
  fi: tieteellinen julkaisu, tieteellinen artikkeli, väitöskirja, tieteelliset artikkelit, gradu, opinnäytetyö
  fr: publication scientifique, article scientifique, thèse, revue scientifique
  ga: foilseachán eolaíoch, páipéar taighde, tráchtas, tráchtais, páipéir thaighde, alt eolaíoch
  hr: znanstveni rad, znanstvena publikacija, doktorska disertacija, članak znanstveni, doktorat, diplomski rad
  hu: tudományos publikáció, tudományos cikk, folyóiratcikk, doktori disszertáció, tudományos cikkek, szakdolgozat, tanulmány
  it: pubblicazione scientifica, articolo scientifico, tesi di dottorato, rivista scientifica, ?tesi
  lt: mokslinė publikacija, mokslinis straipsnis, disertacija, magistro darbas, mokslo darbai
  lv: zinātniskā publikācija, zinātniskais raksts, disertācija, zinātniskie raksti, maģistra darbs, promocijas darbs
  mt: pubblikazzjoni xjentifika, artiklu xjentifiku, teżi, artikli xjentifiċi, dissertazzjoni
  nl: wetenschappelijke publicatie, wetenschappelijk artikel, proefschrift, paper, wetenschappelijk tijdschrift, scriptie
  pl: publikacja naukowa, artykuł naukowy, rozprawa doktorska, doktorat, czasopismo naukowe, praca naukowa
  pt: publicação científica, artigo científico, tese de doutoramento, publicações científicas, tese, revista científica
  ro: publicație științifică, articol științific, teză de doctorat, publicații științifice, revistă științifică, lucrare științifică
  sk: vedecká publikácia, vedecký článok, dizertačná práca, vedecké články, diplomovka, diplomová práca, diplomoviek
  sl: znanstvena objava, znanstveni članek, doktorska disertacija, članki, doktorat, diplomsko delo
  sv: vetenskaplig publikation, vetenskaplig artikel, avhandling, artikel i tidskrift, doktorsavhandling, uppsats
  see: research, open science

research data:
  bg: изследователски данни, научни данни
  cs: výzkumná data, vědecká data
  da: forskningsdata
  de: Forschungsdaten, Forschungsdatenmanagement, Forschungsdatenrepositorium
  el: ερευνητικά δεδομένα, επιστημονικά δεδομένα
  en: research data, scientific data, research data management, data repository
  es: datos de investigación, datos científicos
  et: teadusandmed, uurimisandmed
  fi: tutkimusdata, tutkimusaineisto
  fr: données de recherche, données scientifiques
  ga: sonraí taighde, sonraí eolaíocha
  hr: istraživački podaci, znanstveni podaci
  hu: kutatási adat, kutatási adatok, tudományos adatok
  it: dati della ricerca, dati scientifici
  lt: tyrimų duomenys, moksliniai duomenys
  lv: pētniecības dati, zinātniskie dati
  mt: data tar-riċerka, data xjentifika
  nl: onderzoeksdata, onderzoeksgegevens
  pl: dane badawcze, dane naukowe
  pt: dados de investigação, dados científicos
  ro: date de cercetare, date științifice
  sk: výskumné údaje, výskumné dáta, vedecké dáta
  sl: raziskovalni podatki, znanstveni podatki
  sv: forskningsdata, vetenskapliga data
  see: research, dataset, open science

open science:
  bg: отворена наука, отворен достъп
  cs: otevřená věda, otevřený přístup
  da: åben videnskab, open access
  de: Open Science, Open Access, offene Wissenschaft
  el: ανοικτή επιστήμη, ανοικτή πρόσβαση
  en: open science, open access, FAIR data
  es: ciencia abierta, acceso abierto, open access, open science
  et: avatud teadus, avatud juurdepääs
  fi: avoin tiede, avoin julkaiseminen
  fr: science ouverte, accès ouvert, libre accès, HAL, open access
  ga: eolaíocht oscailte, rochtain oscailte
  hr: otvorena znanost, otvoreni pristup
  hu: nyílt tudomány, nyílt hozzáférés
  it: scienza aperta, accesso aperto, open access, open science
  lt: atvirasis mokslas, atviroji prieiga
  lv: atvērtā zinātne, brīvpieeja, atvērtā piekļuve
  mt: xjenza miftuħa, aċċess miftuħ
  nl: open science, open wetenschap, open access
  pl: otwarta nauka, otwarty dostęp
  pt: ciência aberta, acesso aberto, open access, open science
  ro: știință deschisă, acces deschis, open access
  sk: otvorená veda, otvorený prístup, otvorených vied
  sl: odprta znanost, odprti dostop
  sv: öppen vetenskap, öppen tillgång, open access
  see: research data, scientific publication, open data

laboratory:
  bg: лаборатория, експеримент, лабораторен, опит, лабораторни
  cs: laboratoř, experiment, pokus, laboratorní
  da: laboratorium, ?forsøg, eksperiment, laboratorier, lab, laboratorieudstyr
  de: Labor, Laboratorium, Experiment, Laborgeräte
  el: εργαστήριο, πείραμα, εργαστήρια
  en: laboratory, lab, experiment
  es: laboratorio, experimento
  et: labor, laboratoorium, eksperiment, katse, eksperimendi
  fi: laboratorio, koeasema, labra
  fr: laboratoire, expérience scientifique, labo, labos
  ga: saotharlann, turgnamh, saotharlanna, saotharlainne
  hr: laboratorij, eksperiment, laboratorijski, pokus
  hu: laboratórium, labor, kísérlet, laboratóriumok, kísérletek
  it: laboratorio, esperimento, laboratori
  lt: laboratorija, eksperimentas
  lv: laboratorija, eksperiments
  mt: laboratorju, esperiment
  nl: laboratorium, lab, experiment, laboratoria, ?proef, labo
  pl: laboratorium, eksperyment, doświadczenie naukowe, laboratoria, laboratoryjny, laboratoriów
  pt: laboratório, experiência científica, ?experiências, experimento
  ro: laborator, experiment
  sk: laboratórium, experiment, pokus, laboratórny, laboratórií
  sl: laboratorij, ?poskus, eksperiment, laboratorijski
  sv: laboratorium, labb, experiment, laboratorier, experimentera
  see: research, science

innovation:
  bg: иновация, иновации, иновативен, иновационен, иноватор, иновативни
  cs: inovace, inovativní, inovativní řešení, inovační
  da: innovation, innovativ
  de: Innovation, innovativ
  el: καινοτομία, καινοτόμος, καινοτομίες
  en: innovation, innovative
  es: innovación, innovador
  et: innovatsioon, uuendus, uuenduslik, innovatsiooniprojekt, uuenduslikkus, innovaatiline, uuendused
  fi: innovaatio, innovatiivinen, innovatiivisen
  fr: innovation, innovant
  ga: nuálaíocht, nuálach, nuálaíochtaí, nuálaíochta
  hr: inovacija, inovativan, inovator
  hu: innováció, innovatív
  it: innovazione, innovativo
  lt: inovacija, inovacijos, naujovė, inovatyvus
  lv: inovācija, inovatīvs, jauninājumi biznesā
  mt: innovazzjoni, innovattiv
  nl: innovatie, innovatief
  pl: innowacja, innowacje, innowacyjny, innowacyjność, wynalazczość
  pt: inovação, inovador, inovações
  ro: inovare, inovație, inovator
  sk: inovácia, inovatívny, inovačný, inovácií
  sl: inovacija, inovativen, inovator
  sv: innovation, innovativ
  see: research

physics:
  bg: физика, физически науки
  cs: fyzika, fyzikální
  da: fysik
  de: Physik, physikalisch
  el: ?φυσική, φυσικές επιστήμες
  en: physics, particle physics, physicist
  es: física, física de partículas
  et: füüsika, füüsikaline, füüsikalise
  fi: fysiikka, fysikaalinen, fysikaalisen
  fr: physique, physique des particules, physicien
  ga: fisic
  hr: fizika, fizikalni, fizičar
  hu: fizika, fizikai
  it: fisica, fisica delle particelle
  lt: fizika, fizikinis
  lv: fizika, fizikāls
  mt: fiżika
  nl: natuurkunde, fysica
  pl: fizyka, fizyczny
  pt: física, física de partículas
  ro: fizică, fizica particulelor, fizician, fizicieni
  sk: fyzika, fyzikálny
  sl: fizika, fizikalen
  sv: fysik, partikelfysik
  see: science, chemistry, astronomy

chemistry:
  bg: химия, химичен, химик, химични, химици
  cs: chemie, chemický, chemik, chemici
  da: kemi, kemisk
  de: Chemie, chemisch
  el: χημεία, χημικός
  en: chemistry, chemical
  es: química, químico
  et: keemia, keemiline, keemilise
  fi: kemia, kemiallinen, kemiallisen
  fr: chimie, chimique, chimiste
  ga: ceimic, ceimiceach
  hr: kemija, kemijski, kemičar
  hu: kémia, kémiai
  it: chimica, chimico
  lt: chemija, cheminis
  lv: ķīmija, ķīmisks
  mt: kimika, kimiku
  nl: scheikunde, chemie, chemisch
  pl: chemia, chemiczny, chemik, chemicy
  pt: química, químico
  ro: chimie, chimic, chimist
  sk: chémia, chemický, chemik, chémií, chemici
  sl: kemija, kemijski, kemik
  sv: kemi, kemisk
  see: science, physics

mathematics:
  bg: математика, математически
  cs: matematika, matematický, matika, počítání
  da: matematik, matematisk
  de: Mathematik, mathematisch
  el: μαθηματικά, μαθηματικός
  en: mathematics, maths, mathematical, algebra, geometry
  es: matemáticas, matemático, mates, álgebra, geometría
  et: matemaatika, matemaatiline, matemaatilise
  fi: matematiikka, matemaattinen, matemaattisen
  fr: mathématiques, mathématique, maths, mathématicien, géométrie
  ga: matamaitic, mata, ailgéabar
  hr: matematika, matematički
  hu: matematika, matematikai
  it: matematica, matematico, algebra, ?geometria
  lt: matematika, matematinis
  lv: matemātika, matemātisks
  mt: matematika, matematiku
  nl: wiskunde, wiskundig
  pl: matematyka, matematyczny, matma
  pt: matemática, matemático, álgebra, geometria
  ro: matematică, matematic, mate, algebră, geometrie
  sk: matematika, matematický, matika, počítanie
  sl: matematika, matematičen
  sv: matematik, matematisk
  see: science

astronomy:
  bg: астрономия, ?звезда, телескоп, обсерватория, планети, планетариум
  cs: astronomie, ?hvězda, dalekohled, planeta, hvězdárna, planetárium, hvězdáren
  da: astronomi, ?stjerne, teleskop, planeter, stjernehimmel
  de: Astronomie, ?Stern, Teleskop, Planeten, Sternwarte
  el: αστρονομία, ?αστέρι, τηλεσκόπιο, πλανήτες
  en: astronomy, ?star, telescope, ?planet, astronomer
  es: astronomía, ?estrella, telescopio, astrónomo, planetas, planetario
  et: astronoomia, ?täht, teleskoop, planeet, tähistaevas, planeedi
  fi: tähtitiede, ?tähti, teleskooppi, tähdet, planeetta, planeetat, tähtitieteen
  fr: astronomie, ?étoile, télescope, planète
  ga: réalteolaíocht, ?réalta, teileascóp, réaltaí, pláinéad, réalteolaíochta
  hr: astronomija, ?zvijezda, teleskop, planet, zvjezdarnica
  hu: csillagászat, ?csillag, távcső, bolygó, csillagvizsgáló, csillagászati
  it: astronomia, ?stella, telescopio, ?pianeti
  lt: astronomija, ?žvaigždė, teleskopas, planeta, astronomas, ?žvaigždžių
  lv: astronomija, ?zvaigzne, teleskops, planēta
  mt: astronomija, ?stilla, teleskopju, stilel, pjaneta
  nl: astronomie, sterrenkunde, ?ster, telescoop, sterren, planeten, sterrenwacht
  pl: astronomia, ?gwiazda, teleskop, planety, obserwatorium, astronomiczny, obserwatoria
  pt: astronomia, ?estrela, telescópio, planetas, planetário
  ro: astronomie, ?stea, telescop, ?stele, planete
  sk: astronómia, ?hviezda, ďalekohľad, hvezdáreň, planéta, planetárium, astronómií
  sl: astronomija, ?zvezda, teleskop, planet, observatorij
  sv: astronomi, ?stjärna, teleskop, planeter, rymdteleskop
  see: science, physics, space

social sciences:
  bg: социални науки, обществени науки, социология, политология
  cs: společenské vědy, sociologie, sociolog, politologie
  da: samfundsvidenskab, sociologi
  de: Sozialwissenschaften, Soziologie
  el: κοινωνικές επιστήμες, κοινωνιολογία, κοινωνιολόγος
  en: social sciences, sociology, sociologist, political science
  es: ciencias sociales, sociología, sociólogo, ciencias políticas
  et: sotsiaalteadused, sotsioloogia
  fi: yhteiskuntatieteet, sosiologia
  fr: sciences sociales, sociologie, sociologue, sciences politiques
  ga: eolaíochtaí sóisialta, socheolaíocht, socheolaíochta
  hr: društvene znanosti, sociologija, sociolog, politologija, sociolozi
  hu: társadalomtudomány, szociológia, szociológiai
  it: scienze sociali, sociologia, scienze politiche
  lt: socialiniai mokslai, sociologija
  lv: sociālās zinātnes, socioloģija
  mt: xjenzi soċjali, soċjoloġija
  nl: sociale wetenschappen, sociologie
  pl: nauki społeczne, socjologia, politologia
  pt: ciências sociais, sociologia, ciências políticas
  ro: științe sociale, sociologie, științe politice
  sk: spoločenské vedy, sociológia, politológia, spoločenských vied, sociológií, politológií
  sl: družbene vede, družboslovje, sociologija, sociolog, politologija
  sv: samhällsvetenskap, sociologi
  see: science, survey, humanities

humanities:
  bg: хуманитарни науки, философия
  cs: humanitní vědy, filozofie, digital humanities
  da: humaniora, filosofi
  de: Geisteswissenschaften, Philosophie, Digital Humanities
  el: ανθρωπιστικές επιστήμες, φιλοσοφία, φιλόλογος, γλωσσολογία
  en: humanities, digital humanities, philosophy, philosopher, arts and humanities
  es: humanidades, humanidades digitales, filosofía, ?letras, filología, filosófico
  et: humanitaarteadused, filosoofia
  fi: humanistiset tieteet, filosofia
  fr: sciences humaines, humanités numériques, philosophie, SHS, lettres classiques
  ga: daonnachtaí, daonnachtaí digiteacha, fealsúnacht
  hr: humanističke znanosti, filozofija
  hu: bölcsészettudomány, humán tudományok, filozófia, filozófiai
  it: scienze umane, discipline umanistiche, filosofia, lettere e filosofia, digital humanities
  lt: humanitariniai mokslai, filosofija
  lv: humanitārās zinātnes, filozofija
  mt: studji umanistiċi, filosofija
  nl: geesteswetenschappen, filosofie
  pl: nauki humanistyczne, filozofia, humanistyka cyfrowa
  pt: humanidades, humanidades digitais, filosofia, ?letras, filólogo
  ro: științe umaniste, filosofie, ?litere, filozofie, filologie
  sk: humanitné vedy, filozofia, humanitných vied, filozofií
  sl: humanistika, filozofija
  sv: humaniora, filosofi
  see: science, social sciences, history

social services:
  bg: социални услуги, социални грижи, социален работник, АСП, социално подпомагане дирекция, социален, социални
  cs: sociální služby, sociální práce, sociální pracovník, sociální pomoc, sociálka, sociálních služeb, sociálek
  da: socialforvaltning, sociale ydelser, socialrådgiver, socialt arbejde, socialcenter, socialcentre
  de: soziale Dienste, Sozialamt, Sozialarbeit, Sozialdienst
  el: κοινωνικές υπηρεσίες, κοινωνική εργασία, κοινωνικός λειτουργός, κοινωνική υπηρεσία
  en: social services, social care, social work, social worker
  es: servicios sociales, trabajo social, asistente social
  et: sotsiaalteenused, sotsiaalhoolekanne, sotsiaaltöö, sotsiaalabi, sotsiaaltöötaja, hoolekanne
  fi: sosiaalipalvelut, sosiaalihuolto, sosiaalityö, sosiaalityöntekijä, sosiaalitoimisto, sossu, hyvinvointialue
  fr: services sociaux, action sociale, travail social, assistante sociale, CCAS, travailleur social
  ga: seirbhísí sóisialta, obair shóisialta, oibrí sóisialta, oibrithe sóisialta
  hr: socijalne usluge, socijalna skrb, socijalni rad, HZSR, socijalni radnik
  hu: szociális szolgáltatás, szociális ellátás, szociális munka, szociális munkás, családsegítő, szociális iroda
  it: servizi sociali, assistenza sociale
  lt: socialinės paslaugos, socialinis darbas, socialinė pagalba
  lv: sociālie pakalpojumi, sociālais dienests, sociālais darbs, sociālais darbinieks, sociālā aprūpe
  mt: servizzi soċjali, ħidma soċjali, ħaddiem soċjali, social worker, FSWS, Appoġġ
  nl: sociale diensten, maatschappelijk werk, sociaal domein, wmo, OCMW, maatschappelijk werker
  pl: usługi społeczne, pomoc społeczna, praca socjalna, MOPS, GOPS, opieka społeczna, pracownik socjalny
  pt: serviços sociais, ação social, serviço social, assistente social, assistência social, assistentes sociais
  ro: servicii sociale, asistență socială, DGASPC, serviciu social
  sk: sociálne služby, sociálna práca, sociálny pracovník, sociálka, sociálnych služieb
  sl: socialne storitve, socialno varstvo, center za socialno delo, CSD, socialna služba, socialni delavec
  sv: socialtjänst, socialt arbete, socialsekreterare, socialkontor
  see: social benefits, nursing care, disability

social benefits:
  bg: социални помощи, социално подпомагане, ?обезщетение, целева помощ
  cs: sociální dávky, příspěvek na bydlení, hmotná nouze, dávky, sociální podpora, příspěvek na péči, sociálních dávek
  da: kontanthjælp, sociale overførsler, offentlig forsørgelse, kontanthjælpsmodtager, overførselsindkomst, bistandshjælp, ydelse fra kommunen
  de: Sozialleistungen, Sozialhilfe, Bürgergeld, Grundsicherung, Hartz IV, Sozialhilfeempfänger, Jobcenter
  el: κοινωνικά επιδόματα, επίδομα, κοινωνική πρόνοια, ΟΠΕΚΑ, ελάχιστο εγγυημένο εισόδημα, ΚΕΑ
  en: social benefits, welfare, social assistance, ?benefits, welfare benefits, benefit payments, income support
  es: prestaciones sociales, ayudas sociales, renta mínima, ingreso mínimo vital, IMV, ?prestación
  et: sotsiaaltoetused, toimetulekutoetus, toetused, toimetulek, sotsiaaltoetus, vajaduspõhine toetus, toimetulekutoetused
  fi: toimeentulotuki, sosiaalietuudet, sosiaaliturvaetuus, tuet Kelasta, etuudet, Kela, sosiaalituki
  fr: prestations sociales, aides sociales, RSA, minima sociaux, allocation, prime d'activité, aide sociale légale
  ga: sochair shóisialta, leas sóisialach, liúntas, liúntais, sochair, íocaíocht leasa
  hr: socijalna pomoć, socijalne naknade, zajamčena minimalna naknada, socijala, socijalna davanja, ZMN
  hu: szociális segély, szociális támogatás, segély, szociális juttatás, rendszeres támogatás
  it: prestazioni sociali, sussidi, reddito minimo, reddito di cittadinanza, assegno di inclusione
  lt: socialinės išmokos, socialinė parama, pašalpa, kompensacijos
  lv: sociālie pabalsti, sociālā palīdzība, pabalsts, GMI, trūcīgas personas statuss
  mt: benefiċċji soċjali, għajnuna soċjali, benefiċċji, allowances, sussidju soċjali
  nl: uitkering, bijstand, sociale uitkeringen, bijstandsuitkering, leefloon, UWV
  pl: świadczenia socjalne, zasiłek, świadczenia społeczne, zasiłki, świadczenia, socjal
  pt: prestações sociais, apoios sociais, rendimento social de inserção, RSI, subsídio social, prestação social, complemento solidário
  ro: prestații sociale, ajutor social, beneficii sociale, ajutoare sociale, venit minim, VMI, alocații
  sk: sociálne dávky, hmotná núdza, sociálna pomoc, dávky, sociálna podpora, príspevok na opatrovanie, sociálnych dávok
  sl: socialni prejemki, socialna pomoč, denarna socialna pomoč, socialni transferji, socialna podpora, denarna pomoč
  sv: socialbidrag, försörjningsstöd, ekonomiskt bistånd, bidrag från kommunen, soc-bidrag, bidragstagare
  see: social services, social security, poverty

social security:
  bg: социално осигуряване, социална сигурност, осигуровки, НОИ
  cs: sociální zabezpečení, sociální pojištění, ČSSZ
  da: social sikring, socialforsikring
  de: Sozialversicherung, soziale Sicherung, Sozialversicherungsnummer, SV-Nummer
  el: κοινωνική ασφάλιση, ΕΦΚΑ, ΙΚΑ, ασφαλιστικές εισφορές, ΑΜΚΑ, ένσημα
  en: social security, social insurance, social protection, national insurance, social contributions
  es: seguridad social, protección social, vida laboral, INSS, cotización social
  et: sotsiaalkindlustus, sotsiaalkaitse, sotsiaalkindlustusamet, sotsiaalmaks, sotsiaalkindlustused, sotsiaalkindlustusameti, sotsiaalmaksu
  fi: sosiaaliturva, sosiaalivakuutus, sosiaalivakuutuksen
  fr: sécurité sociale, protection sociale, sécu, carte vitale, URSSAF, CPAM, cotisations sociales
  ga: slándáil shóisialta, árachas sóisialta, ÁSPC, PRSI
  hr: socijalna sigurnost, socijalno osiguranje
  hu: szociális biztonság, szociális védelem, ?társadalombiztosítás
  it: previdenza sociale, sicurezza sociale, INPS, contributi previdenziali, previdenza, contributi INPS
  lt: socialinė apsauga, socialinis draudimas, sodra
  lv: sociālā apdrošināšana, sociālais nodrošinājums, sociālā aizsardzība, VSAA, sociālās iemaksas
  mt: sigurtà soċjali, protezzjoni soċjali, bolla, kontribuzzjonijiet soċjali, NI
  nl: sociale zekerheid, sociale verzekering, sociale bescherming
  pl: ubezpieczenia społeczne, zabezpieczenie społeczne, ZUS
  pt: segurança social, proteção social, contribuições sociais, TSU, Segurança Social Direta, previdência social, INSS
  ro: securitate socială, asigurări sociale, protecție socială, contribuții sociale, CASS, asigurare socială
  sk: sociálne zabezpečenie, sociálne poistenie, sociálna poisťovňa
  sl: socialna varnost, socialno zavarovanje, socialna zaščita
  sv: socialförsäkring, social trygghet, försäkringskassan
  see: pension, social benefits

pension:
  bg: пенсия, пенсионер, пенсиониране, пенсионен, пенсионна възраст, пенсионни
  cs: důchod, důchodce, penze, starobní důchod, důchodový, důchodový věk
  da: pension, folkepension, pensionist, efterløn, førtidspension, pensionsalder
  de: Rente, Pension, Rentenversicherung, Rentner, Altersrente, Ruhestand, Rentenalter
  el: σύνταξη, συνταξιούχος, συνταξιοδότηση, συνταξιοδοτικός
  en: pension, retirement, pensioner, old-age pension, state pension
  es: pensión, jubilación, pensionista, jubilado, edad de jubilación
  et: pension, pensionär, vanaduspension, pensioniiga
  fi: eläke, eläkeläinen, vanhuuseläke, eläkeikä, kansaneläke, eläkeläisen, eläkeiän
  fr: pension de retraite, retraite, retraité, âge de retraite, caisse de retraite
  ga: pinsean, pinsinéir, dul ar scor, pinsin, pinsinéirí
  hr: mirovina, umirovljenik, umirovljenici, penzija, HZMO, starosna mirovina
  hu: nyugdíj, nyugdíjas, nyugdíjkorhatár, nyugdíjba menni, öregségi nyugdíj
  it: pensione, pensionato, pensionamento, andare in pensione, età pensionabile
  lt: pensija, pensininkas, pensinis amžius
  lv: pensija, pensionārs
  mt: pensjoni, pensjonant, irtirar
  nl: pensioen, AOW, gepensioneerde, pensioenleeftijd, met pensioen
  pl: emerytura, ?renta, emeryt, emeryci, emerytalny, wiek emerytalny
  pt: pensão de reforma, ?reforma, pensionista, aposentação, pensões, aposentadoria, idade da reforma
  ro: pensie, pensionar, pensionare, vârstă de pensionare, casa de pensii, pensii de stat
  sk: dôchodok, dôchodca, penzia, dôchodcovia, dôchodku, starobný dôchodok, dôchodkový vek
  sl: pokojnina, upokojenec, upokojenci, upokojitev, ZPIZ, starostna pokojnina, upokojitve
  sv: pension, pensionär, ålderspension, gå i pension, pensionsålder, pensionärer
  see: social security, older people

disability:
  bg: увреждане, хора с увреждания, инвалидност, инвалид, хора с инвалидност, ТЕЛК, инвалиден
  cs: zdravotní postižení, osoba s postižením, invalidita, postižení, invalida, handicap, ZTP
  da: handicap, funktionsnedsættelse, handicappede, invalid
  de: Behinderung, Menschen mit Behinderung, Schwerbehinderung, behindert, Schwerbehindertenausweis, Inklusion
  el: αναπηρία, άτομα με αναπηρία, ΑΜΕΑ, αναπηρίες, επίδομα αναπηρίας
  en: disability, disabled people, people with disabilities, handicap
  es: discapacidad, personas con discapacidad, discapacitado, minusvalía, certificado de discapacidad, invalidez, minusválidos
  et: puue, puudega inimesed, invaliid, puuded, töövõime hindamine, töövõimetoetus, töövõimetoetused
  fi: vammaisuus, vammaiset, vammaispalvelut, vammainen, liikuntarajoitteinen, invalidi, vammaisuuden
  fr: handicap, personnes handicapées, MDPH, AAH, invalidité
  ga: míchumas, daoine faoi mhíchumas, míchumais, daoine míchumasaithe
  hr: invaliditet, osobe s invaliditetom, invalid, hendikep, osobna invalidnina, invalidska mirovina
  hu: fogyatékosság, fogyatékos személyek, rokkantság, fogyatékos, rokkant, mozgássérült, fogyatékkal élő
  it: disabilità, persone con disabilità, invalidità, legge 104, handicap
  lt: negalia, neįgalumas, žmonės su negalia, neįgalieji, invalidas
  lv: invaliditāte, cilvēki ar invaliditāti, invalīds, VDEĀVK
  mt: diżabilità, persuni b'diżabilità, diżabbiltà, CRPD
  nl: handicap, ?beperking, mensen met een beperking, gehandicapt, invalide
  pl: niepełnosprawność, osoby niepełnosprawne, niepełnosprawni, inwalida, orzeczenie o niepełnosprawności
  pt: deficiência, pessoas com deficiência, deficiente, invalidez, incapacidade, atestado multiusos
  ro: dizabilitate, persoane cu dizabilități, handicap, persoană cu handicap, certificat de handicap, invaliditate
  sk: zdravotné postihnutie, osoby so zdravotným postihnutím, invalidita, postihnutie, invalid, ZŤP, invalidný dôchodok
  sl: invalidnost, invalidi, osebe z invalidnostjo, hendikep, invalidska pokojnina
  sv: funktionsnedsättning, funktionshinder, handikapp, funktionshindrad, LSS, funktionsvariation
  see: accessibility, social services

accessibility:
  bg: достъпност, достъпна среда, достъп за инвалиди, рампа, достъпен, достъпни
  cs: bezbariérovost, bezbariérový přístup, přístupnost, bezbariérový, vozíčkář, pro vozíčkáře
  da: tilgængelighed, handicapvenlig, kørestolsadgang, kørestolsvenlig
  de: Barrierefreiheit, barrierefrei, rollstuhlgerecht, behindertengerecht, Rollstuhlrampe, stufenlos
  el: προσβασιμότητα, προσβάσιμος, ράμπα, πρόσβαση ΑμεΑ
  en: accessibility, wheelchair accessible, barrier-free, step-free
  es: accesibilidad, accesible, silla de ruedas, barreras arquitectónicas, movilidad reducida
  et: ligipääsetavus, ratastool, ligipääs, kaldtee
  fi: esteettömyys, saavutettavuus, esteetön, esteetön kulku, luiska, esteettömyyden, saavutettavuuden
  fr: accessibilité, accessible PMR, fauteuil roulant, PMR, accès fauteuil roulant, accessible handicapés, place handicapé
  ga: inrochtaineacht, cathaoir rothaí, inrochtana, rampa
  hr: pristupačnost, pristup za invalide, invalidska kolica, pristup kolicima, pristupačan, rampa
  hu: akadálymentesség, akadálymentesítés, kerekesszék, akadálymentes, kerekesszékes, rámpa
  it: accessibilità, barriere architettoniche, sedia a rotelle, accessibile, accessibile ai disabili, carrozzina
  lt: prieinamumas, pritaikymas neįgaliesiems, pandusas, pritaikyta neįgaliesiems
  lv: piekļūstamība, vides pieejamība, ratiņkrēsls, panduss, pieejama vide
  mt: aċċessibbiltà, siġġu tar-roti, rampa, aċċessibbli, wheelchair
  nl: toegankelijkheid, rolstoeltoegankelijk, drempelvrij, rolstoelvriendelijk
  pl: dostępność architektoniczna, dostępność cyfrowa, wózek inwalidzki, dla niepełnosprawnych, podjazd, dostępny dla wózków, dostępność
  pt: acessibilidade, acessível, cadeira de rodas, acessíveis, barreiras arquitetónicas, mobilidade reduzida, acesso para deficientes
  ro: accesibilitate, accesibil, scaun rulant, ?rampă, rampe pentru persoane, acces persoane cu dizabilități
  sk: bezbariérovosť, bezbariérový prístup, prístupnosť, bezbariérový, vozičkár
  sl: dostopnost, dostop za invalide, dostop za vozičke, brez ovir
  sv: tillgänglighetsanpassning, rullstolsanpassad, webbtillgänglighet, tillgänglig för rullstol, handikappanpassad, rullstolsramp
  see: disability

older people:
  bg: възрастни хора, стари хора, възрастни, стари, трета възраст
  cs: senioři, senior, starší lidé, staří lidé
  da: ældre, seniorer, gamle mennesker, ældre borgere
  de: Senioren, ältere Menschen, Rentnerinnen, Seniorin, Seniorenanteil
  el: ηλικιωμένοι, τρίτη ηλικία, γέροι
  en: older people, elderly, seniors, old people, senior citizens
  es: personas mayores, tercera edad, ?mayores, ancianos, mayores de 65
  et: eakad, vanemaealised, eakas, pensioniealised, vanurid, vanainimesed
  fi: ikääntyneet, vanhukset, iäkkäät, vanhus, seniorit, iäkäs, eläkeikäiset
  fr: personnes âgées, seniors, aînés, troisième âge, vieux
  ga: daoine scothaosta, seandaoine, seanóirí, seanóir, duine scothaosta, seanóra
  hr: starije osobe, treća dob, stariji, seniori, starije i nemoćne
  hu: idősek, időskorúak, idős emberek, öregek, szépkorúak
  it: anziani, terza età, anziano, over 65, persone anziane
  lt: pagyvenę žmonės, senjorai, vyresnio amžiaus žmonės, seneliai, pensinio amžiaus
  lv: seniori, vecāka gadagājuma cilvēki, pensijas vecuma cilvēki, vecāki cilvēki
  mt: anzjani, xjuħ
  nl: ouderen, senioren, bejaarden, 65-plussers
  pl: seniorzy, osoby starsze, senior, starsi ludzie
  pt: idosos, terceira idade, pessoas idosas, séniores, velhos
  ro: vârstnici, persoane în vârstă, bătrâni, seniori, persoane vârstnice
  sk: seniori, starší ľudia, starí ľudia
  sl: starejši, starostniki, seniorji, starejši ljudje
  sv: äldre, seniorer, gamla, äldre personer
  see: nursing care, pension

homelessness:
  bg: бездомност, бездомни хора, кризисен център, бездомник, бездомни
  cs: bezdomovectví, lidé bez domova, azylový dům, bezdomovec, bezdomovci, noclehárna, nocleháren
  da: hjemløshed, hjemløse, herberg, hjemløs, hjemløseherberg, bolig til hjemløse
  de: Obdachlosigkeit, Wohnungslosigkeit, Obdachlosenunterkunft, Wohnungslose, Obdachlose
  el: αστεγία, άστεγοι, υπνωτήριο
  en: homelessness, homeless people, homeless shelter, rough sleepers
  es: sinhogarismo, personas sin hogar, albergue social, sintecho, indigentes, sin techo
  et: kodutus, kodutud, öömaja
  fi: asunnottomuus, asunnottomat, asunnoton, koditon, asunnottomuuden, kodittoman
  fr: sans abri, sans domicile fixe, SDF, hébergement d'urgence, 115
  ga: easpa dídine, daoine gan dídean, gan dídean
  hr: beskućništvo, beskućnici, prihvatilište, beskućnik
  hu: hajléktalanság, hajléktalan, hajléktalanszálló, hajléktalanok
  it: senzatetto, senza fissa dimora, ?dormitorio, clochard, barbone, senza dimora
  lt: benamystė, benamiai, nakvynės namai
  lv: bezpajumtniecība, bezpajumtnieki, patversme, naktspatversme
  mt: persuni bla dar, nuqqas ta' dar, homeless, shelter għal persuni
  nl: dakloosheid, dakloos, thuisloos, daklozen, daklozenopvang, thuislozen
  pl: bezdomność, osoby bezdomne, noclegownia, bezdomni
  pt: sem abrigo, pessoas sem abrigo, morador de rua, desalojados
  ro: persoane fără adăpost, oamenii străzii, oameni fără adăpost, om al străzii
  sk: bezdomovectvo, ľudia bez domova, nocľaháreň, bezdomovec, bezdomovci, nocľahárne
  sl: brezdomstvo, brezdomci, zavetišče za brezdomce, brezdomec
  sv: hemlöshet, hemlösa, härbärge, hemlös, uteliggare, bostadslösa
  see: poverty, social housing

child protection:
  bg: закрила на детето, приемна грижа, осиновяване, дом за деца, приемно семейство, осиновявам
  cs: ochrana dětí, pěstounská péče, adopce, dětský domov, pěstouni, adoptovat, OSPOD
  da: børnebeskyttelse, anbragte børn, adoption, plejefamilie, plejebarn, underretning, plejebørn
  de: Kinderschutz, Jugendamt, Jugendhilfe, Pflegefamilie, Pflegekinder
  el: παιδική προστασία, αναδοχή, υιοθεσία, αναδοχή παιδιών, κακοποίηση παιδιών
  en: child protection, foster care, adoption, child welfare, adopt a child, foster parents, orphan
  es: protección de menores, acogimiento familiar, adopción, adoptar, familia de acogida, menores tutelados, acogida de menores
  et: lastekaitse, hoolduspere, lapsendamine, kasupere, lapsendama, lastekaitsespetsialist, lapsendamise
  fi: lastensuojelu, sijaishuolto, adoptio, sijaisperhe, huostaanotto, lastensuojeluilmoitus, sijaishuollon
  fr: protection de l'enfance, aide sociale à l'enfance, adoption, ASE, enfance en danger, orphelin, famille d'accueil
  ga: cosaint leanaí, cúram altrama, uchtáil, uchtaigh, Tusla, uchtála
  hr: zaštita djece, udomiteljstvo, posvojenje, dječji dom, udomitelji, posvojiti, usvajanje
  hu: gyermekvédelem, nevelőszülő, örökbefogadás, örökbe fogadni, gyámhivatal, gyermekotthon, gyermekvédelmi
  it: tutela dei minori, affidamento familiare, ?adozione, ?adottare, minori non accompagnati, affido
  lt: vaiko teisių apsauga, ?globa, įvaikinimas, vaiko globa, įvaikinti
  lv: bāriņtiesa, bērnu tiesību aizsardzība, adopcija, adoptēt, audžuģimene
  mt: protezzjoni tat-tfal, adozzjoni, fostering, addotta, fosters, foster care, trabi abbandunati
  nl: jeugdzorg, kinderbescherming, pleegzorg, adoptie, pleegkinderen, pleeggezin, jeugdhulp
  pl: ochrona dzieci, piecza zastępcza, adopcja, rodzina zastępcza, dom dziecka, adoptować
  pt: proteção de crianças, acolhimento familiar, adoção, CPCJ, adotar, família de acolhimento, crianças em risco
  ro: protecția copilului, asistență maternală, adopție, copii abandonați, ?plasament, orfelinat
  sk: ochrana detí, pestúnska starostlivosť, adopcia, detský domov, pestúni, adoptovať, adopcií
  sl: zaščita otrok, rejništvo, posvojitev, dom za otroke, rejnik, posvojitve
  sv: barnskydd, familjehem, adoption, fosterhem, fosterbarn, orosanmälan
  see: child, social services

volunteering:
  bg: доброволчество, доброволец, доброволци, доброволен, доброволческа кауза, доброволни
  cs: dobrovolnictví, dobrovolník, dobrovolníci, dobrovolný, pomáhat
  da: frivilligt arbejde, frivillig, frivilligcenter, blive frivillig, frivilligcentre
  de: Ehrenamt, Freiwilligenarbeit, Freiwillige, bürgerschaftliches Engagement, Freiwilligendienst, freiwillig helfen, Ehrenamtliche
  el: εθελοντισμός, εθελοντής, εθελοντικός, εθελοντική εργασία
  en: volunteering, volunteer, voluntary work, charity work
  es: voluntariado, voluntario, hacer voluntariado, voluntarios
  et: vabatahtlik tegevus, vabatahtlik
  fi: vapaaehtoistyö, vapaaehtoinen, vapaaehtoiset, vapaaehtoistoiminta, talkoot
  fr: bénévolat, bénévole, volontariat, service civique, volontaire, faire du bénévolat
  ga: obair dheonach, oibrí deonach, oibrithe deonacha, deonach, saorálaithe
  hr: volontiranje, volonter, volontirati, dobrovoljac, dobrovoljca
  hu: önkéntesség, önkéntes, önkéntes munka, önkénteskedés
  it: volontariato, volontario, servizio civile, fare volontariato
  lt: savanorystė, savanoris
  lv: brīvprātīgais darbs, brīvprātīgais, brīvprātīgie
  mt: volontarjat, voluntier
  nl: vrijwilligerswerk, vrijwilliger, vrijwillig
  pl: wolontariat, wolontariusz, pomagać
  pt: voluntariado, voluntário, fazer voluntariado
  ro: voluntariat, voluntar, fac voluntariat
  sk: dobrovoľníctvo, dobrovoľník, dobrovoľníci, dobrovoľný, pomáhať
  sl: prostovoljstvo, prostovoljec, prostovoljci, prostovoljno, pomagati
  sv: volontärarbete, ideellt arbete, volontär, frivilligarbete, frivilliga, volontärer
  see: association

association:
  bg: сдружение, неправителствена организация, НПО, фондация, асоциация, сдружения, благотворителна организация
  cs: spolek, nezisková organizace, nadace, spolky, neziskovky, nadační, NNO
  da: forening, frivillig organisation, NGO, velgørende forening, foreningsliv
  de: Verein, gemeinnützige Organisation, Stiftung, ?Verband, NGO, gemeinnütziger Verein, Vereinsregister, Vereinsverzeichnis
  el: σύλλογος, μη κυβερνητική οργάνωση, ΜΚΟ, ?ίδρυμα, σωματείο, οργάνωση, ΜΚΟ οργάνωση
  en: ?association, NGO, charity, ?foundation, NGOs, voluntary organisation
  es: asociación, ONG, entidad sin ánimo de lucro, fundación, asociaciones, ONGs, entidades sociales, entidades ciudadanas, registro de asociaciones
  et: mittetulundusühing, MTÜ, vabaühendus, sihtasutus, ühing, selts
  fi: yhdistys, järjestö, kansalaisjärjestö, säätiö, yhdistykset, ?seura
  fr: ?association, ONG, association loi 1901, fondation, loi 1901
  ga: cumann, eagraíocht neamhrialtasach, carthanas, cumainn, carthanais, eagraíochtaí, eagraíocht
  hr: udruga, nevladina organizacija, zaklada, humanitarna organizacija
  hu: egyesület, civil szervezet, alapítvány, egyesületek, civil szervezetek, civilek
  it: ?associazione, ONG, terzo settore, fondazione, onlus, albo associazioni, associazionismo, associazioni di promozione sociale, organizzazioni di volontariato
  lt: asociacija, nevyriausybinė organizacija, NVO, labdara, draugija
  lv: biedrība, nevalstiskā organizācija, NVO, nodibinājums, ?fonds
  mt: għaqda, għaqda mhux governattiva, NGO, fondazzjoni, NGOs, organizzazzjoni, assoċjazzjoni
  nl: vereniging, stichting, ngo, goed doel, vzw
  pl: stowarzyszenie, organizacja pozarządowa, NGO, fundacja, OPP, instytucja charytatywna
  pt: associação, ONG, fundação, IPSS, associações, fundações, ONGs
  ro: asociație, ONG, fundație, organizație neguvernamentală, asociații, ONG-uri, organizații neguvernamentale
  sk: občianske združenie, mimovládna organizácia, nadácia, nezisková organizácia, združenie, mimovládka, neziskovka
  sl: društvo, nevladna organizacija, NVO, ?ustanova, fundacija, humanitarna organizacija, društev
  sv: förening, ideell organisation, stiftelse, föreningsregister, ideella föreningar
  see: volunteering

gender equality:
  bg: равенство между половете, равнопоставеност, равноправие, феминизъм
  cs: rovnost pohlaví, genderová rovnost, rovné příležitosti, rovnoprávnost, rovnost žen, feminismus
  da: ligestilling, kønsligestilling, ligestillet, køn, ligeret
  de: Gleichstellung, Gleichberechtigung, Gender, Gleichstellungsbeauftragte, Frauenquote
  el: ισότητα των φύλων, ?φύλο, έμφυλη ισότητα, ίσες ευκαιρίες
  en: gender equality, gender, equal opportunities, women's rights, ?equality, feminism, sexism
  es: igualdad de género, igualdad de oportunidades, género, ?igualdad, feminismo, igualdad entre hombres, machismo
  et: sooline võrdõiguslikkus, võrdne kohtlemine, võrdõiguslikkus, soolõime
  fi: sukupuolten tasa-arvo, tasa-arvo, tasa-arvoinen, naisten asema, tasa-arvoisen
  fr: égalité femmes-hommes, égalité des sexes, parité, égalité hommes-femmes, féminisme, sexisme
  ga: comhionannas inscne, comhionannas, comhionannais
  hr: rodna ravnopravnost, ravnopravnost spolova, ravnopravnost, feminizam
  hu: nemek közötti egyenlőség, esélyegyenlőség, egyenlő bánásmód, nemek egyenlősége
  it: parità di genere, pari opportunità, uguaglianza di genere, ?parità, uguaglianza uomo donna, femminismo
  lt: lyčių lygybė, lygios galimybės, lygybė
  lv: dzimumu līdztiesība, vienlīdzīgas iespējas
  mt: ugwaljanza bejn is-sessi, ugwaljanza
  nl: gendergelijkheid, emancipatie, gelijke kansen, gelijkheid man vrouw, gender, vrouwenemancipatie
  pl: równość płci, równouprawnienie, równe szanse, równość, parytet, feminizm
  pt: igualdade de género, igualdade de oportunidades, ?igualdade, feminismo, machismo, igualdade entre homens
  ro: egalitate de gen, egalitate de șanse, feminism, egalitate între sexe
  sk: rodová rovnosť, rovnosť príležitostí, rovnoprávnosť, feminizmus
  sl: enakost spolov, enake možnosti, enakopravnost, feminizem
  sv: jämställdhet, könsfördelning, genus
  see: discrimination

discrimination:
  bg: дискриминация, расизъм, расист, дискриминационен, дискриминационни
  cs: diskriminace, rasismus, rasista, diskriminační
  da: diskrimination, forskelsbehandling, racisme, diskriminere, racist
  de: Diskriminierung, Antidiskriminierung, Rassismus, diskriminiert, Rassist
  el: διακρίσεις, ρατσισμός, ρατσιστικός
  en: discrimination, racism, anti-discrimination, racist, antisemitism, homophobia
  es: discriminación, racismo, racista, xenofobia, homofobia, discriminaciones
  et: diskrimineerimine, rassism, ahistamine, diskrimineerimise, ahistamise
  fi: syrjintä, yhdenvertaisuus, rasismi, syrjiä, rasisti, syrjivä, yhdenvertaisuuden
  fr: discrimination, lutte contre les discriminations, racisme, raciste, antisémitisme
  ga: idirdhealú, ciníochas, idirdhealaithe, ciníochais
  hr: diskriminacija, rasizam, rasist, diskriminirati
  hu: diszkrimináció, hátrányos megkülönböztetés, rasszizmus, megkülönböztetés, rasszista
  it: discriminazione, razzismo, razzista, omofobia
  lt: diskriminacija, rasizmas
  lv: diskriminācija, rasisms
  mt: diskriminazzjoni, razziżmu
  nl: discriminatie, racisme, discrimineren, racist, gelijke behandeling
  pl: dyskryminacja, rasizm, rasistowski, dyskryminować, nietolerancja, rasistowskiego
  pt: discriminação, racismo, racista, xenofobia, homofobia, discriminações
  ro: discriminare, rasism, rasist, CNCD, homofobie
  sk: diskriminácia, rasizmus, rasista, diskriminačný, diskriminácií
  sl: diskriminacija, rasizem, rasist, diskriminirati
  sv: diskriminering, rasism, diskriminera, rasist
  see: gender equality, minority

minority:
  bg: малцинство, етническа група, роми, етнически
  cs: národnostní menšina, menšina, romové, národnostní
  da: mindretal, minoritet, etnisk minoritet
  de: Minderheit, ethnische Gruppe, Sinti und Roma
  el: μειονότητα, εθνοτική ομάδα, ρομά
  en: minority, ethnic group, ethnicity, roma people, ethnic minorities
  es: minoría, minoría étnica, pueblo gitano, gitanos
  et: vähemusrahvus, rahvusvähemus, ?rahvus
  fi: vähemmistö, etninen ryhmä, romanit
  fr: minorité, groupe ethnique, gens du voyage
  ga: mionlach, grúpa eitneach, an lucht siúil
  hr: nacionalna manjina, manjina, romi
  hu: kisebbség, nemzetiség, romák
  it: minoranza, gruppo etnico, minoranza linguistica, minoranze
  lt: tautinė mažuma, mažuma, tautybė
  lv: minoritāte, mazākumtautība, etniskā piederība
  mt: minoranza, grupp etniku
  nl: minderheid, etnische groep, etniciteit
  pl: mniejszość narodowa, mniejszość etniczna, mniejszość, romowie
  pt: minoria, grupo étnico, minoria étnica, ciganos, comunidade cigana
  ro: minoritate, minorități naționale, etnie, romi, rom, rromi, minorități etnice
  sk: národnostná menšina, menšina, národnosť, rómovia, národnostný
  sl: manjšina, narodna manjšina, narodnost, romi
  sv: minoritet, nationell minoritet, etnisk grupp
  see: discrimination, population

domestic violence:
  bg: домашно насилие, насилие над жени, насилие в семейството, насилие
  cs: domácí násilí, násilí na ženách, násilí v rodině, týrání
  da: vold i hjemmet, partnervold
  de: häusliche Gewalt, Gewalt gegen Frauen, Frauenhaus
  el: ενδοοικογενειακή βία, έμφυλη βία, κακοποίηση γυναικών, κακοποίηση
  en: domestic violence, violence against women, gender-based violence, domestic abuse, abused women, women's refuge
  es: violencia de género, violencia doméstica, violencia machista, maltrato, malos tratos, 016, violencia contra la mujer, mujeres maltratadas
  et: perevägivald, lähisuhtevägivald, perevägivalla, lähisuhtevägivalla
  fi: lähisuhdeväkivalta, perheväkivalta, turvakoti, lähisuhdeväkivallan, perheväkivallan
  fr: violence conjugale, violences faites aux femmes, violence domestique, violences familiales, femme battue, 3919
  ga: foréigean baile, foréigean teaghlaigh, mí-úsáid teaghlaigh
  hr: nasilje u obitelji, nasilje nad ženama, obiteljsko nasilje, nasilje
  hu: családon belüli erőszak, nők elleni erőszak
  it: violenza domestica, violenza di genere, centro antiviolenza, violenza sulle donne, maltrattamenti, 1522, violenza in famiglia
  lt: smurtas artimoje aplinkoje, smurtas šeimoje, smurtas
  lv: vardarbība ģimenē, vardarbība pret sievietēm, vardarbība
  mt: vjolenza domestika, vjolenza fuq in-nisa, abbuż domestiku
  nl: huiselijk geweld, partnergeweld
  pl: przemoc domowa, przemoc w rodzinie, niebieska karta, przemoc
  pt: violência doméstica, violência de género, violência contra mulheres, maus-tratos, vítima de violência, violência conjugal
  ro: violență domestică, violență în familie, ordin de protecție, femei abuzate, abuz în familie
  sk: domáce násilie, násilie na ženách, násilie v rodine, týranie
  sl: nasilje v družini, nasilje nad ženskami, družinsko nasilje, nasilje
  sv: våld i nära relationer, kvinnofrid, partnervåld
  see: crime, social services

prison:
  bg: затвор, затворник, затворници, затворнически
  cs: věznice, vězení, vězeň, věznění, kriminál, vězni
  da: fængsel, ?indsat, fængsler, arresthus, fange, kriminalforsorg
  de: Gefängnis, Justizvollzugsanstalt, Strafvollzug, Häftling, JVA, Haft, Gefangene, Haftanstalten
  el: φυλακή, κρατούμενος, σωφρονιστικό κατάστημα
  en: prison, prisoner, probation, jail, inmates
  es: prisión, cárcel, centro penitenciario, preso, presos, penitenciario, reclusos
  et: vangla, kinnipeetav, vang
  fi: vankila, vanki, vangit, linnatuomio
  fr: prison, établissement pénitentiaire, détenu, prisonnier, détenus, carcéral
  ga: príosún, príosúnach, príosúin, príosúnaigh
  hr: zatvor, kaznionica, zatvorenik, zatvorenici, zatvorski
  hu: börtön, büntetés-végrehajtás, fogvatartott, börtönök, rab, fogház, elítélt
  it: carcere, istituto penitenziario, detenuto, carceri, prigione, penitenziario
  lt: kalėjimas, įkalinimo įstaiga, kalinys
  lv: cietums, ieslodzījuma vieta, ieslodzītais, ieslodzītie
  mt: ħabs, priġunier, Kordin
  nl: gevangenis, gedetineerde, penitentiaire inrichting, gevangenissen, gevangenen, ?cel
  pl: więzienie, zakład karny, więzień, więźniowie, areszt, więzienny, więźnia
  pt: prisão, estabelecimento prisional, recluso, prisões, presos
  ro: închisoare, penitenciar, deținut, închisori, pușcărie
  sk: väzenie, väznica, väzeň, basa, väzni, väzenský
  sl: zapor, zapornik, kaznilnica
  sv: fängelse, kriminalvård, intagen, anstalt, häkte
  see: crime, police

strategy:
  bg: стратегия, ?политика, план за развитие, ?план, стратегически
  cs: strategie, strategický plán, koncepce, strategický, koncepce rozvoje
  da: strategi, handlingsplan, ?politik, strategisk
  de: Strategie, Aktionsplan, ?Konzept, ?Politik
  el: στρατηγική, σχέδιο δράσης, ?πολιτική, στρατηγικό σχέδιο
  en: strategy, action plan, ?policy, strategic, roadmap
  es: estrategia, plan de acción, plan estratégico, ?política, estratégico, políticas públicas, hoja de ruta
  et: strateegia, arengukava, tegevuskava
  fi: strategia, toimintasuunnitelma, politiikka, strategiat, toimenpideohjelma, strateginen, strategisen
  fr: stratégie, plan d'action, politique publique
  ga: straitéis, plean gníomhaíochta, beartas, straitéisí, beartais
  hr: strategija, akcijski plan, ?politika, ?plan, strateški
  hu: stratégia, cselekvési terv, szakpolitika, stratégiák, akcióterv, koncepció, szakpolitikai
  it: strategia, piano d'azione, ?politica
  lt: strategija, veiksmų planas, ?politika, strateginis planas
  lv: stratēģija, rīcības plāns, ?politika
  mt: strateġija, pjan ta' azzjoni, ?politika
  nl: strategie, actieplan, beleid, beleidsplan, strategisch, visiedocument, beleidsnota
  pl: strategia, plan działania, ?polityka, strategiczny
  pt: estratégia, plano de ação, ?política, políticas públicas
  ro: strategie, plan de acțiune, politică, planuri de acțiune, politici publice, foaie de parcurs
  sk: stratégia, akčný plán, ?politika, ?plán, strategický, koncepcia, stratégií
  sl: strategija, akcijski načrt, ?politika, ?načrt, strateški
  sv: strategi, handlingsplan, policy, ?politik, strategisk plan
  see: government, municipality

public audit:
  bg: сметна палата, одит на публични средства
  cs: nejvyšší kontrolní úřad, kontrolní činnost, NKÚ
  da: rigsrevisionen, offentlig revision
  de: Rechnungshof, Rechnungsprüfung, Rechnungsprüfer
  el: ελεγκτικό συνέδριο, δημοσιονομικός έλεγχος
  en: court of auditors, public audit, national audit office
  es: tribunal de cuentas, auditoría pública
  et: riigikontroll
  fi: valtiontalouden tarkastusvirasto, tarkastuslautakunta
  fr: cour des comptes, contrôle des comptes publics, chambre régionale comptes, contrôle des comptes
  ga: ard-reachtaire cuntas agus ciste, iniúchadh poiblí
  hr: državni ured za reviziju, državna revizija
  hu: állami számvevőszék, számvevőszék, számvevőszékek
  it: corte dei conti, revisione dei conti pubblici
  lt: valstybės kontrolė, viešasis auditas
  lv: valsts kontrole
  mt: uffiċċju nazzjonali tal-verifika, awditur ġenerali
  nl: rekenkamer, algemene rekenkamer
  pl: najwyższa izba kontroli, NIK
  pt: tribunal de contas, auditoria pública
  ro: curtea de conturi, audit public
  sk: najvyšší kontrolný úrad, NKÚ
  sl: računsko sodišče
  sv: riksrevisionen, kommunrevision
  see: public administration, transparency

smart city:
  bg: умен град, интелигентен град
  cs: chytré město, smart city
  da: smart city, intelligent by
  de: Smart City, intelligente Stadt
  el: έξυπνη πόλη, smart city
  en: smart city, smart cities, intelligent city
  es: ciudad inteligente, smart city, smart cities, ciudades inteligentes
  et: tark linn
  fi: älykaupunki, älykäs kaupunki, älykaupungin
  fr: ville intelligente, smart city, territoire intelligent, smart cities, ville connectée
  ga: cathair chliste
  hr: pametni grad
  hu: okosváros, okos város
  it: città intelligente, smart city, città smart, smart cities
  lt: išmanusis miestas
  lv: viedā pilsēta, viedpilsēta
  mt: belt intelliġenti
  nl: slimme stad, smart city
  pl: inteligentne miasto, smart city
  pt: cidade inteligente, smart city, smart cities
  ro: oraș inteligent, smart city, orașe inteligente
  sk: inteligentné mesto, smart city, inteligentných miest
  sl: pametno mesto
  sv: smart stad, smarta städer
  see: city, sensor, e-government

school catchment area:
  bg: прилежащ район на училище, училищен район
  cs: školský obvod, spádová oblast školy, spádová škola
  da: skoledistrikt
  de: Schulbezirk, Schulsprengel, Einzugsgebiet der Schule, Sprengel
  el: σχολική περιφέρεια
  en: school catchment area, school district
  es: zona escolar, área de influencia escolar, zonificación escolar, colegio que corresponde, zonas escolares, zonas de escolarización
  et: kooli teeninduspiirkond, koolipiirkond, koolipiirkonna
  fi: oppilaaksiottoalue, koulupiiri
  fr: carte scolaire, secteur scolaire, sectorisation scolaire, école de secteur
  ga: limistéar scoile, ceantar scoile
  hr: upisno područje, školski okrug
  hu: iskolai körzet, felvételi körzet
  it: bacino d'utenza scolastico, stradario scolastico
  lt: mokyklos aptarnavimo teritorija
  lv: skolas mikrorajons
  mt: żona tal-iskola
  nl: schooldistrict, schoolwijk
  pl: obwód szkolny, rejon szkoły, rejonizacja
  pt: área de influência da escola, agrupamento de escolas
  ro: circumscripție școlară
  sk: školský obvod, spádová škola
  sl: šolski okoliš
  sv: upptagningsområde för skola, skolområde
  see: school, primary school

research infrastructure:
  bg: научна инфраструктура, изследователски център, научен институт
  cs: výzkumná infrastruktura, výzkumný ústav, výzkumné centrum
  da: forskningsinfrastruktur, forskningsinstitut
  de: Forschungsinfrastruktur, Forschungsinstitut, Forschungseinrichtung
  el: ερευνητική υποδομή, ερευνητικό κέντρο, ερευνητικό ινστιτούτο, ινστιτούτο
  en: research infrastructure, research institute, research centre
  es: infraestructura de investigación, instituto de investigación, centro de investigación
  et: teadustaristu, teadusasutus, uurimisinstituut, instituut, teaduskeskus, teadusasutused, uurimisinstituudi
  fi: tutkimusinfrastruktuuri, tutkimuslaitos, tutkimuslaitoksen
  fr: infrastructure de recherche, institut de recherche, centre de recherche
  ga: bonneagar taighde, institiúid taighde, institiúidí taighde, lárionad taighde
  hr: istraživačka infrastruktura, znanstveni institut
  hu: kutatási infrastruktúra, kutatóintézet, kutatóközpont, kutatóintézetek, kutatóközpontok
  it: infrastruttura di ricerca, istituto di ricerca, centro di ricerca
  lt: mokslinių tyrimų infrastruktūra, mokslo institutas, institutas
  lv: pētniecības infrastruktūra, pētniecības institūts, zinātniskais institūts, institūts
  mt: infrastruttura tar-riċerka, istitut tar-riċerka, istitut
  nl: onderzoeksinfrastructuur, onderzoeksinstituut
  pl: infrastruktura badawcza, instytut badawczy
  pt: infraestrutura de investigação, instituto de investigação, centro de investigação
  ro: infrastructură de cercetare, institut de cercetare, centru de cercetare, centre de cercetare
  sk: výskumná infraštruktúra, výskumný ústav
  sl: raziskovalna infrastruktura, raziskovalni inštitut
  sv: forskningsinfrastruktur, forskningsinstitut, forskningsanläggning
  see: research, laboratory, university

technology transfer:
  bg: трансфер на технологии, трансфер на знания
  cs: transfer technologií, transfer znalostí
  da: teknologioverførsel, vidensoverførsel
  de: Technologietransfer, Wissenstransfer
  el: μεταφορά τεχνολογίας, μεταφορά γνώσης
  en: technology transfer, knowledge transfer
  es: transferencia de tecnología, transferencia de conocimiento, OTRI
  et: tehnosiire, teadmussiire
  fi: teknologian siirto, tietämyksen siirto
  fr: transfert de technologie, transfert de connaissances, valorisation de recherche, SATT
  ga: aistriú teicneolaíochta, aistriú eolais
  hr: prijenos tehnologije, prijenos znanja
  hu: technológiatranszfer, tudástranszfer
  it: trasferimento tecnologico, trasferimento di conoscenze, spin-off universitario
  lt: technologijų perdavimas, žinių perdavimas
  lv: tehnoloģiju pārnese, zināšanu pārnese
  mt: trasferiment tat-teknoloġija
  nl: technologieoverdracht, kennisoverdracht, valorisatie
  pl: transfer technologii, transfer wiedzy
  pt: transferência de tecnologia, transferência de conhecimento, spin-off
  ro: transfer tehnologic, transfer de cunoștințe
  sk: transfer technológií, prenos poznatkov
  sl: prenos tehnologije, prenos znanja
  sv: tekniköverföring, kunskapsöverföring
  see: innovation, research

biology:
  bg: биология, биологичен, биологични
  cs: biologie, biologický
  da: biologi, biologisk
  de: Biologie, biologisch, Lebenswissenschaften
  el: βιολογία, βιολογικός, βιοεπιστήμες
  en: biology, biological, life sciences
  es: biología, ciencias de la vida, biólogo
  et: bioloogia, eluteadused, bioloog
  fi: biologia, biotieteet
  fr: biologie, sciences de la vie
  ga: bitheolaíocht, bitheolaíoch, bitheolaíochta
  hr: biologija, znanosti o životu
  hu: biológia, élettudományok, biológiai
  it: biologia, scienze della vita, biologo, biologi
  lt: biologija, gyvybės mokslai
  lv: bioloģija, dzīvības zinātnes
  mt: bijoloġija, xjenzi tal-ħajja
  nl: biologie, levenswetenschappen
  pl: biologia, nauki o życiu
  pt: biologia, ciências da vida
  ro: biologie, științele vieții
  sk: biológia, vedy o živote, biológií
  sl: biologija, vede o življenju
  sv: biologi, livsvetenskap
  see: science, chemistry

counselling:
  bg: консултиране, социална консултация, психологическа помощ, телефон на доверието, консултативен център
  cs: poradna, poradenství pro občany, krizová linka, linka bezpečí, občanská poradna, poraden, krizových linek
  da: rådgivning til borgere, krisetelefon, familierådgivning
  de: Beratungsstelle, Sozialberatung, Schuldnerberatung, Telefonseelsorge
  el: συμβουλευτική, γραμμή βοήθειας, συμβουλευτικό κέντρο, στήριξη
  en: advice centre, helpline, debt advice, crisis line, support line, advice line, emotional support
  es: orientación social, teléfono de ayuda, centro de orientación, teléfono de la esperanza, apoyo psicológico, orientador, ayuda psicológica
  et: nõustamine, nõustamiskeskus, abitelefon, nõustaja, kriisiabi, nõustamise
  fi: neuvontapalvelu, kriisipuhelin, velkaneuvonta, kriisipuhelimen
  fr: centre d'écoute, ligne d'écoute, point conseil budget, soutien psychologique, cellule d'écoute, ?écoute
  ga: comhairleoireacht, líne chabhrach, ionad comhairle
  hr: savjetovalište, telefon za pomoć, psihološko savjetovalište, plavi telefon
  hu: tanácsadó központ, lelkisegély, segélyvonal
  it: consultorio, sportello di ascolto, linea di ascolto, sostegno psicologico, centro di ascolto, telefono amico
  lt: pagalbos linija, psichologinė pagalba, konsultavimo centras, konsultacija psichologo, Jaunimo linija
  lv: krīzes centrs, uzticības tālrunis, psiholoģiskā palīdzība, konsultēšana
  mt: counselling, linja ta' għajnuna
  nl: hulplijn, schuldhulpverlening, adviespunt
  pl: poradnia, telefon zaufania, poradnictwo obywatelskie, poradnictwo, poradnia psychologiczna
  pt: aconselhamento, linha de apoio, gabinete de apoio, apoio psicológico, linha de ajuda, ?orientação
  ro: consiliere, linie de ajutor, consiliere psihologică, telefonul copilului, suport psihologic
  sk: poradňa, linka pomoci, linka dôvery, občianska poradňa
  sl: svetovalnica, svetovanje v stiski, telefon za pomoč, psihološka svetovalnica, TOM telefon
  sv: stödlinje, rådgivningscentrum, budget- och skuldrådgivning
  see: social services, mental health

public warning:
  bg: предупреждение за населението, ранно предупреждение, BG-ALERT
  cs: varování obyvatelstva, výstražný systém, siréna, zkouška sirén
  da: varsling af befolkningen, sirene
  de: Bevölkerungswarnung, Warnmeldung, Sirene, Warn-App
  el: προειδοποίηση πολιτών, έγκαιρη προειδοποίηση, σειρήνα, 112 μήνυμα
  en: public warning, emergency alert, early warning, siren
  es: alerta a la población, alerta temprana, aviso de emergencia, sirena, alerta móvil
  et: ohuteavitus, varajane hoiatamine, sireen, ohuteade, EE-ALARM, ohuteavitused, ohuteated
  fi: vaaratiedote, ennakkovaroitus, väestöhälytin, ennakkovaroituksen, väestöhälyttimen
  fr: alerte à la population, alerte précoce, sirène, FR-Alert, sirènes, Cell Broadcast
  ga: foláireamh éigeandála, luathrabhadh, bonnán
  hr: uzbunjivanje stanovništva, rano upozoravanje, sirena, znakovi za uzbunu
  hu: lakossági riasztás, korai előrejelzés, sziréna, szirénák
  it: allerta alla popolazione, allertamento, allerta precoce, sirena, IT-alert, allarme pubblico
  lt: gyventojų perspėjimas, ankstyvasis perspėjimas, sirena, pavojaus signalas, LT72
  lv: iedzīvotāju brīdināšana, agrīnā brīdināšana, sirēna, šūnu apraide, šūnu apraižu
  mt: twissija pubblika, twissija bikrija
  nl: NL-Alert, bevolkingswaarschuwing, vroegtijdige waarschuwing, sirene
  pl: ostrzeganie ludności, wczesne ostrzeganie, syrena alarmowa, syrena, ostrzeżenia
  pt: alerta à população, aviso precoce, sirene, aviso à população, alerta por SMS
  ro: RO-Alert, alertarea populației, avertizare timpurie, sirenă, mesaj RO-Alert, alertă pe telefon
  sk: varovanie obyvateľstva, včasné varovanie, siréna, skúška sirén
  sl: obveščanje in alarmiranje, zgodnje opozarjanje, sirena, preizkus siren
  sv: viktigt meddelande, VMA, tidig varning, siren
  see: civil protection

terrorism:
  bg: тероризъм, радикализация, терорист, терористичен, атентат, терористични
  cs: terorismus, radikalizace, terorista, atentát, teroristický, atentátu
  da: terrorisme, radikalisering
  de: Terrorismus, Extremismus, Radikalisierung
  el: τρομοκρατία, ριζοσπαστικοποίηση, τρομοκρατικός, εξτρεμισμός
  en: terrorism, extremism, radicalisation, terrorist, terror attack
  es: terrorismo, radicalización, extremismo, atentado, yihadismo
  et: terrorism, äärmuslus, radikaliseerumine, terrorist, terrorirünnak, radikaliseerumise, terroristi
  fi: terrorismi, ääriliikkeet, radikalisoituminen, radikalisoitumisen
  fr: terrorisme, extrémisme, radicalisation, attentat, Vigipirate
  ga: sceimhlitheoireacht, antoisceachas, radacú, antoisceachais, radacaithe
  hr: terorizam, ekstremizam, radikalizacija, terorist, teroristički
  hu: terrorizmus, szélsőségesség, radikalizálódás
  it: terrorismo, estremismo, radicalizzazione, attentato
  lt: terorizmas, ekstremizmas, radikalizacija, teroristas, teroro aktas
  lv: terorisms, ekstrēmisms, radikalizācija, terorists, terora akts
  mt: terroriżmu, estremiżmu, radikalizzazzjoni
  nl: terrorisme, extremisme, radicalisering
  pl: terroryzm, ekstremizm, radykalizacja, terrorysta, zamach, terrorystyczny, terroryści
  pt: terrorismo, extremismo, radicalização, atentado
  ro: terorism, extremism, radicalizare, atentat
  sk: terorizmus, extrémizmus, radikalizácia, terorista, atentát, teroristický
  sl: terorizem, ekstremizem, radikalizacija, terorist, teroristični, atentat
  sv: terrorism, extremism, radikalisering
  see: crime, armed forces

war:
  bg: война, въоръжен конфликт, военен конфликт
  cs: válka, ozbrojený konflikt, válečný, válek
  da: krig, væbnet konflikt, krigen i Ukraine
  de: Krieg, bewaffneter Konflikt, Ukrainekrieg
  el: πόλεμος, ένοπλη σύγκρουση, εμπόλεμος
  en: war, armed conflict, ?conflict, warfare
  es: guerra, conflicto armado, ?conflictos
  et: sõda, relvakonflikt
  fi: sota, aseellinen selkkaus, sodat, Ukrainan sota
  fr: guerre, conflit armé, conflits armés, conflit
  ga: cogadh, coimhlint armtha
  hr: ?rat, oružani sukob, ratni
  hu: háború, fegyveres konfliktus, háborúk, ukrajnai háború
  it: guerra, conflitto armato, ?conflitti
  lt: karas, ginkluotas konfliktas
  lv: karš, bruņots konflikts, karadarbība
  mt: gwerra, kunflitt armat
  nl: oorlog, gewapend conflict, oorlog in Oekraïne
  pl: wojna, konflikt zbrojny, wojen, konflikt, wojenny
  pt: guerra, conflito armado, conflito
  ro: război, conflict armat, războaie, ?conflicte
  sk: vojna, ozbrojený konflikt, vojnový, vojen
  sl: vojna, oborožen spopad, spopad
  sv: krig, väpnad konflikt, kriget i Ukraina
  see: armed forces, refugee

party financing:
  bg: финансиране на партии, предизборна кампания
  cs: financování politických stran, volební kampaň
  da: partistøtte, valgkamp
  de: Parteienfinanzierung, Parteispende, Wahlkampf
  el: χρηματοδότηση κομμάτων, προεκλογική εκστρατεία
  en: party financing, political donations, election campaign
  es: financiación de partidos, campaña electoral
  et: erakondade rahastamine, valimiskampaania, erakondade rahastamise
  fi: puoluerahoitus, vaalirahoitus, vaalikampanja, puoluerahoituksen, vaalirahoituksen
  fr: financement des partis, campagne électorale, financement politique
  ga: maoiniú páirtithe, feachtas toghcháin
  hr: financiranje stranaka, izborna kampanja
  hu: pártfinanszírozás, választási kampány
  it: finanziamento dei partiti, campagna elettorale
  lt: partijų finansavimas, rinkimų kampanija
  lv: partiju finansēšana, priekšvēlēšanu kampaņa
  mt: finanzjament tal-partiti, kampanja elettorali
  nl: partijfinanciering, verkiezingscampagne
  pl: finansowanie partii, kampania wyborcza
  pt: financiamento partidário, campanha eleitoral
  ro: finanțarea partidelor, campanie electorală
  sk: financovanie strán, volebná kampaň
  sl: financiranje strank, volilna kampanja
  sv: partistöd, partifinansiering, valkampanj
  see: political party, election

language course:
  bg: езиков курс, езиково обучение, чужд език, курс по английски, уроци по английски, английски за възрастни
  cs: jazykový kurz, výuka jazyků, cizí jazyk, kurz angličtiny, výuka angličtiny, jazykovka, jazyková škola
  da: sprogkursus, sprogundervisning, fremmedsprog, lære dansk, danskkursus, danskuddannelse, engelskkursus
  de: Sprachkurs, Fremdsprache, Sprachunterricht, Deutschkurs, Englischkurs, Deutsch lernen, Sprachschule
  el: μαθήματα γλώσσας, ξένη γλώσσα, εκμάθηση γλωσσών, μαθήματα αγγλικών, αγγλικά μαθήματα
  en: language course, language learning, foreign language, language classes, English course, learn English, language school
  es: curso de idiomas, lengua extranjera, aprendizaje de idiomas, clases de inglés, curso de inglés, aprender español, academia de idiomas
  et: keelekursus, keeleõpe, võõrkeel, keeletund, eesti keele kursus, inglise keele kursus, keelekursused
  fi: kielikurssi, kieltenopetus, vieras kieli, suomen kurssi, kielikoulu, oppia suomea, kieltenopetuksen
  fr: cours de langue, langue étrangère, apprentissage des langues, cours d'anglais, cours de français, apprendre une langue, FLE
  ga: cúrsa teanga, foghlaim teangacha, teanga iasachta, cúrsa Gaeilge, ranganna Gaeilge, cúrsaí Gaeilge, Duolingo
  hr: tečaj jezika, učenje jezika, strani jezik, tečaj engleskog, učenje engleskog, škola stranih jezika
  hu: nyelvtanfolyam, nyelvtanulás, idegen nyelv, angoltanfolyam, nyelviskola, magyarul tanulni, angol tanulás
  it: corso di lingua, lingua straniera, apprendimento delle lingue, corso di inglese, imparare l'italiano, lingue straniere
  lt: kalbų kursai, kalbų mokymasis, užsienio kalba, anglų kalbos kursai, lietuvių kalbos kursai, kalbų mokykla
  lv: valodu kursi, valodu apguve, svešvaloda, angļu valodas kursi, latviešu valodas kursi
  mt: kors tal-lingwa, lingwa barranija, lezzjonijiet tal-Malti, kors tal-Ingliż, kors tal-Malti
  nl: taalcursus, taalles, vreemde taal, Nederlands leren, Engelse les, taalcursussen, taalschool
  pl: kurs językowy, nauka języków, język obcy, nauka angielskiego, kurs angielskiego, lekcje angielskiego
  pt: curso de línguas, língua estrangeira, aprendizagem de línguas, aulas de inglês, curso de inglês, aprender português, aulas de português
  ro: curs de limbă, limbă străină, învățarea limbilor, cursuri de engleză, curs de engleză, cursuri de limbi, învăț engleză
  sk: jazykový kurz, výučba jazykov, cudzí jazyk, kurz angličtiny, jazykovka, jazyková škola
  sl: jezikovni tečaj, učenje jezikov, tuji jezik, tečaj angleščine, učenje angleščine, jezikovna šola
  sv: språkkurs, språkundervisning, främmande språk, SFI, svenskkurs, lära sig svenska, svenska för invandrare
  see: language, course

space:
  bg: космос, космическо пространство, космически, НАСА, ЕКА
  cs: vesmír, kosmický výzkum, vesmírný, kosmický, ESA
  da: rummet, rumforskning, univers
  de: Weltraum, Weltall, Weltraumforschung, Universum
  el: διάστημα
  en: outer space, space exploration, spacecraft, space programme, ?space, space mission
  es: espacio exterior, exploración espacial, nave espacial, espacial, cohete espacial, ?espacio
  et: kosmos, avakosmos, kosmoseuuringud, kosmoseagentuur
  fi: avaruus, avaruustutkimus, maailmankaikkeus, universumi, avaruuden, avaruustutkimuksen
  fr: espace extra-atmosphérique, spatial, exploration spatiale
  ga: an spás amuigh, taiscéalaíocht spáis, spásárthach, spás, spáseitleán, spáseitleáin
  hr: svemir, istraživanje svemira, svemirski, ESA
  hu: világűr, űrkutatás, űr, világegyetem, űrhajós, világegyetemek
  it: spazio extra-atmosferico, esplorazione spaziale, ?spaziale, ?spazio
  lt: kosmosas, kosmoso tyrimai, kosminis
  lv: kosmoss, kosmosa izpēte
  mt: spazju estern, esplorazzjoni spazjali, spazju
  nl: heelal, ruimteonderzoek, ?ruimte, kosmos, universum
  pl: kosmos, przestrzeń kosmiczna, badania kosmiczne, kosmiczny, ESA
  pt: espaço exterior, exploração espacial, espacial, ?espaço, ?sideral
  ro: spațiu cosmic, spațiu extraatmosferic, explorare spațială, cosmos, ?spațiu, rachetă spațială, ?spațial
  sk: vesmír, kozmický výskum, vesmírny, kozmický, ESA
  sl: vesolje, vesoljske raziskave, vesoljski, ESA
  sv: rymden, rymdforskning, universum, rymdfärd
  see: astronomy, satellite

electronic voting:
  bg: електронно гласуване, машинно гласуване
  cs: elektronické hlasování, korespondenční volba, korespondenčních voleb
  da: elektronisk afstemning, brevstemme
  de: E-Voting, elektronische Abstimmung, Briefwahl, Online-Wahl
  el: ηλεκτρονική ψηφοφορία, επιστολική ψήφος
  en: electronic voting, e-voting, postal vote, online voting, vote online, absentee ballot
  es: voto electrónico, voto por correo, votar por internet
  et: e-valimised, e-hääletamine, elektrooniline hääletamine, e-hääletamise
  fi: sähköinen äänestys, nettiäänestys, kirjeäänestys, nettiäänestyksen, kirjeäänestyksen, postiääni
  fr: vote électronique, vote en ligne, vote par correspondance, machine à voter
  ga: ríomhvótáil, vóta poist, ríomhvótála
  hr: elektroničko glasovanje, dopisno glasovanje
  hu: elektronikus szavazás, levélszavazás
  it: voto elettronico, voto per corrispondenza, voto online
  lt: elektroninis balsavimas, balsavimas internetu, balsavimas paštu
  lv: elektroniskā balsošana, balsošana pa pastu
  mt: votazzjoni elettronika, vot bil-posta
  nl: elektronisch stemmen, stemmen per post
  pl: głosowanie elektroniczne, głosowanie korespondencyjne
  pt: voto eletrónico, voto por correspondência, votar online, voto antecipado, voto por correio
  ro: vot electronic, vot prin corespondență, vot online, votare electronică, vot prin poștă
  sk: elektronické hlasovanie, voľba poštou
  sl: elektronsko glasovanje, glasovanje po pošti
  sv: elektronisk röstning, e-röstning, brevröst
  see: vote, election, e-government

trade licence:
  bg: регистрация на търговска дейност, разрешение за търговия, фирма регистрация, лиценз за алкохол
  cs: živnostenské oprávnění, živnostenský list, živnostenský úřad, živnost, živnosťák, založit živnost
  da: næringsbrev, alkoholbevilling, bevilling til servering, spiritusbevilling
  de: Gewerbeanmeldung, Gewerbeschein, Gaststättenerlaubnis, Gewerbe anmelden, Gewerbeamt
  el: άδεια λειτουργίας επιχείρησης, άδεια καταστήματος, άδεια λειτουργίας, έναρξη επιχείρησης, notifybusiness
  en: trade licence, business licence, operating permit, open a shop, alcohol licence
  es: licencia de actividad, licencia de apertura, abrir un negocio, licencia de bar, licencia comercial
  et: majandustegevusteade, tegevusloa taotlus, majandustegevusteated
  fi: elinkeinolupa, anniskelulupa, elinkeinoluvan, anniskeluluvan
  fr: licence d'exploitation, licence de débit de boissons, déclaration d'activité, licence IV, débit de boissons, carte professionnelle
  ga: ceadúnas trádála, ceadúnas gnó
  hr: obrtnica, dozvola za obavljanje djelatnosti, otvaranje obrta, obrt otvoriti
  hu: működési engedély, iparűzési engedély, üzletek nyilvántartása
  it: SCIA, licenza commerciale, autorizzazione commerciale, aprire un negozio, SUAP
  lt: verslo liudijimas, veiklos leidimas, prekybos leidimas, individuali veikla, verslo leidimas, licencijos verslui
  lv: tirdzniecības atļauja, darbības atļauja, licence uzņēmējdarbībai, saimnieciskās darbības reģistrācija
  mt: liċenzja tal-kummerċ
  nl: exploitatievergunning, horecavergunning, drankvergunning, ondernemingsvergunning
  pl: zezwolenie na działalność, zezwolenie na sprzedaż alkoholu, koncesja alkoholowa
  pt: licença comercial, licenciamento de atividades, abrir um negócio, licença de café, Balcão do Empreendedor, abrir atividade
  ro: autorizație de funcționare, acord de funcționare, autorizații de funcționare, deschidere magazin, deschidere firmă comercială, autorizație comerț
  sk: živnostenské oprávnenie, živnostenský list, živnosť, živnostenský úrad, založiť živnosť
  sl: obrtno dovoljenje, obratovalno dovoljenje, odprtje s.p, obrt dovoljenje
  sv: näringstillstånd, serveringstillstånd, alkoholtillstånd, F-skatt
  see: permit, company

event permit:
  bg: ползване на тротоар, разрешение за събитие
  cs: zábor veřejného prostranství, povolení akce
  da: arrangementstilladelse, råden over vej
  de: Veranstaltungsgenehmigung, Sondernutzungserlaubnis
  el: άδεια εκδήλωσης, άδεια κατάληψης πεζοδρομίου
  en: event permit, street occupation permit, demonstration permit, organise an event, street party, event licence
  es: ocupación de la vía pública, licencia de terraza, permiso para evento, organizar evento, permiso terraza
  et: ürituse luba, avaliku ürituse luba, ürituse loa
  fi: tapahtumalupa, katualueen käyttölupa, tapahtumaluvan
  fr: autorisation d'occupation du domaine public, permission de voirie, organiser un événement, déclarer une manifestation
  ga: ceadúnas imeachta
  hr: zauzimanje javne površine, prijava javnog skupa
  hu: közterület-használati engedély, rendezvényengedély
  it: occupazione suolo pubblico, autorizzazione manifestazione, organizzare un evento, occupazione di suolo
  lt: leidimas organizuoti renginį, viešojo renginio leidimas
  lv: pasākuma atļauja, publiska pasākuma atļauja
  mt: permess għal avveniment
  nl: evenementenvergunning, terrasvergunning
  pl: zajęcie pasa drogowego, zezwolenie na imprezę masową
  pt: ocupação do espaço público, licença de evento, licença para festa, licença de ruído, licença de esplanada
  ro: aviz pentru evenimente, ocuparea domeniului public, organizare eveniment, autorizație terasă, autorizație eveniment
  sk: záber verejného priestranstva, povolenie podujatia
  sl: dovoljenje za prireditev, uporaba javne površine
  sv: evenemangstillstånd, polistillstånd för offentlig plats
  see: permit, event, public space

school enrolment:
  bg: записване в първи клас, прием на ученици, кандидатстване след седми
  cs: zápis do školy, přihláška na školu, přihláška do školy, zápis do školky, zápis do školek
  da: skoleindskrivning, optagelse på uddannelse, indskrivning, skoleskift, optagelse gymnasium
  de: Schulanmeldung, Einschulung, Schulplatz, Studienplatz, ?Einschreibung, Schule anmelden
  el: εγγραφή στο σχολείο, εισαγωγή στα πανεπιστήμια, μηχανογραφικό
  en: school admission, school place, university admission, enrol at school, school application, apply for school
  es: matrícula escolar, admisión escolar, escolarización de alumnos, matricular, preinscripción, matriculación escolar, inscripción escolar
  et: kooli vastuvõtt, sisseastumine, kooli astumine, sisseastumiskatsed, sisseastumise
  fi: kouluun ilmoittautuminen, opiskelijavalinta, yhteishaku, kouluun haku, hakea kouluun, opiskelupaikka, yhteishaun
  fr: inscription scolaire, Parcoursup, admission universitaire, inscrire son enfant, inscription à l'école
  ga: clárú scoile, iontráil ollscoile
  hr: upis u školu, upisi na fakultet, upis u vrtić, upisi u srednju
  hu: iskolai beiratkozás, felvételi, beiskolázás, iskolaválasztás, középiskolai felvételi, pontszámítás
  it: iscrizione scolastica, iscrizioni a scuola, ammissione all'università, iscrivere a scuola
  lt: priėmimas į mokyklą, stojimas, registracija į mokyklą, LAMA BPO, bendrasis priėmimas
  lv: uzņemšana skolā, uzņemšana augstskolā, rinda skolā, pieteikšanās skolai, uzņemšana universitātē
  mt: reġistrazzjoni fl-iskola, dħul fl-università, reġistrazzjoni skola
  nl: schoolaanmelding, toelating tot de universiteit, inschrijven school, school aanmelden, schoolinschrijving
  pl: rekrutacja do szkół, nabór do szkół, zapis do szkoły, zapisy do przedszkola
  pt: matrículas escolares, acesso ao ensino superior, matrículas, inscrever na escola, inscrição na escola, candidatura à universidade
  ro: înscriere la școală, admitere la facultate, admitere liceu, înscriere clasa pregătitoare, înscrieri grădiniță
  sk: zápis do školy, prihláška na školu, zápis do škôlky, prihláška do školy
  sl: vpis v šolo, vpis na fakulteto, vpis v vrtec, vpis v srednjo
  sv: skolval, skolplacering, gymnasieantagning, söka skola, skolansökan, gymnasieval, söka gymnasium
  see: school, school catchment area, university

twin town:
  bg: побратимени градове
  cs: partnerské město, partnerská města
  da: venskabsby, venskabsbyer
  de: Partnerstadt, Städtepartnerschaft
  el: αδελφοποιημένες πόλεις, αδελφοποίηση
  en: twin town, sister city, town twinning
  es: ciudad hermanada, hermanamiento, ciudades hermanas
  et: sõpruslinn, sõpruslinnad
  fi: ystävyyskaupunki, ystävyyskaupungit
  fr: ville jumelée, jumelage, comité de jumelage
  ga: baile nasctha, nascadh bailte
  hr: grad prijatelj, gradovi prijatelji
  hu: testvérváros, testvértelepülés
  it: città gemellata, gemellaggio
  lt: miestas partneris, miestai partneriai
  lv: sadraudzības pilsēta, sadraudzības pilsētas
  mt: ġemellaġġ
  nl: zusterstad, stedenband, zustersteden
  pl: miasto partnerskie, miasta partnerskie
  pt: cidade geminada, geminação, geminações, cidades gémeas, cidades-irmãs
  ro: oraș înfrățit, înfrățire, orașe înfrățite, înfrățiri
  sk: partnerské mesto, partnerské mestá, partnerských miest
  sl: pobrateno mesto, partnersko mesto
  sv: vänort, vänorter
  see: city, foreign affairs
