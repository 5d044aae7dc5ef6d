# Government: administration, elections, procurement, municipal services, education, science, social services.

public administration:
  general: true
  bg: публична администрация, държавна администрация, администрация
  cs: veřejná správa, státní správa, správa státu
  da: offentlig forvaltning, offentlig administration, myndighed, det offentlige, forvaltning, offentlig sektor
  de: öffentliche Verwaltung, Verwaltung, Behörde, ?Amt
  el: δημόσια διοίκηση, διοίκηση, κράτους υπηρεσίες
  en: public administration, public sector, public authority, public bodies, government agency
  es: administración pública, sector público, administración, administraciones públicas, organismo público, Administración General, entidades públicas
  et: avalik haldus, avalik sektor, avalik halduskorraldus, avalikud asutused, riigiasutus, ametiasutus, riigiasutused
  fi: julkishallinto, julkinen hallinto, viranomainen, virasto, julkinen sektori, julkishallinnon, viranomaisen
  fr: administration publique, secteur public, administrations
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
  see de: Amtsweg
  see fr: collectivités

government:
  bg: правителство, министерски съвет, правителствен
  cs: vláda, vládní
  da: regering
  de: Regierung, Bundesregierung, Kabinett
  el: κυβέρνηση, κυβερνητικός, υπουργικό συμβούλιο
  en: government, governments, ?cabinet
  es: gobierno, gobiernos, gubernamental, consejo de ministros
  et: valitsus
  fi: hallitus, valtioneuvosto, hallituksen
  fr: gouvernement, gouvernements, gouvernemental
  ga: rialtas, rialtais
  hr: vlada, vladin
  hu: kormány, kormányzat, kabinet, kormányzatok
  it: governo
  lt: vyriausybė, vyriausybinis
  lv: valdība, ministru kabinets
  mt: gvern, kabinett
  nl: regering, kabinet, rijksoverheid
  pl: rząd, Rada Ministrów
  pt: governo, governamental, conselho de ministros
  ro: guvern, guvernul, guvernamental, ?executiv
  sk: vláda, vládny
  sl: vlada, vladni
  sv: regering, ministrar
  see: public administration, ministry, parliament, head of government, regional government, decree, council of ministers
  see da: statsministeriet
  see it: presidenza del consiglio
  see sv: regeringskansliet

head of government:
  bg: премиер
  cs: premiér
  da: statsminister
  de: Kanzler, Regierungschef, Ministerpräsident, Bundeskanzler, Premierminister
  el: πρωθυπουργός
  en: prime minister
  es: presidente del gobierno, primer ministro
  et: peaminister
  fi: pääministeri
  fr: premier ministre
  ga: Taoiseach
  hr: premijer
  hu: miniszterelnök
  it: presidente del consiglio, primo ministro
  lt: premjeras
  lv: premjers
  mt: prim ministru
  nl: premier, minister-president, eerste minister
  pl: premier, prezes rady ministrów
  pt: primeiro-ministro
  ro: prim-ministru
  sk: premiér
  sl: premier
  sv: statsminister
  see: government

ministry:
  bg: министерство, министерски
  cs: ministerstvo, ministerský, ministerstev
  da: ministerium, ministerier, departement
  de: Ministerium, Ministerien, Bundesministerium
  el: υπουργείο
  en: ministry, government department
  es: ministerio, consejería
  et: ministeerium
  fi: ministeriö
  fr: ministère
  ga: aireacht, roinn rialtais, aireachtaí, ranna rialtais, roinn stáit, aireachta
  hr: ministarstvo, ministarstava
  hu: minisztérium, minisztériumok
  it: ministero
  lt: ministerija
  lv: ministrija
  mt: ministeru
  nl: ministerie, ministeries, ?departement
  pl: ministerstwo, ?resort
  pt: ministério
  ro: minister, ministere
  sk: ministerstvo, rezort
  sl: ministrstvo, ministrski, ministrstev
  sv: departement, ministerium, departementet
  see: government, government minister, state secretary
  see hu: államtitkárság
  see pt: secretaria de Estado

government minister:
  bg: министър, министри
  cs: ministr
  da: minister, ministre
  de: Minister
  el: υπουργός
  en: minister
  es: ministro
  et: minister, ministrid
  fi: ministeri
  fr: ministre
  ga: ?aire
  hr: ministar, ministri, ministrica
  hu: miniszter
  it: ministro
  lt: ministras
  lv: ministrs
  mt: ministru
  nl: minister
  pl: minister, ministra
  pt: ministro
  ro: ministru, miniștri
  sk: minister, ministri
  sl: minister, ministra, ministrica
  sv: minister, statsråd
  see: ministry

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
  mt: muniċipalità, kunsill lokali, gvern lokali
  nl: gemeente, gemeentelijk, gemeentes, gemeentebestuur
  pl: gmina, gminny, samorząd
  pt: município, câmara municipal, autarquia, câmaras municipais, municipal, prefeitura, municipais
  ro: comună, municipiu, primărie, administrație locală, primării, primăria, comunal
  sk: obec, obecný úrad, samospráva, obecný, obce, miestna samospráva
  sl: občina, občinski, lokalna samouprava
  sv: kommun, kommunal, kommunalt
  see: public administration, city council, city
  see mt: lokalità u kunsill
  see sl: župani in občine

city council:
  bg: общински съвет
  cs: zastupitelstvo, zastupitelstev
  da: byråd, kommunalbestyrelse, borgerrepræsentation
  de: Gemeinderat, Stadtrat, Stadtverordnetenversammlung, Gemeindevertretung
  el: δημοτικό συμβούλιο
  en: city council, town council
  es: consejo municipal
  et: volikogu, linnavolikogu, vallavolikogu
  fi: kunnanvaltuusto, kaupunginvaltuusto, valtuusto
  fr: conseil municipal
  ga: comhairle cathrach
  hr: gradsko vijeće, općinsko vijeće, gradska skupština
  hu: képviselő-testület, közgyűlés, városi közgyűlés, képviselő-testületek
  it: consiglio comunale
  lt: savivaldybės taryba, miesto taryba
  lv: ?dome, pilsētas dome
  mt: kunsill tal-belt
  nl: gemeenteraad
  pl: rada miasta, rada gminy
  pt: assembleia municipal, conselho municipal, vereação, assembleias municipais
  ro: consiliu local, consilii locale
  sk: mestské zastupiteľstvo, obecné zastupiteľstvo, zastupiteľstvo
  sl: občinski svet, mestni svet
  sv: kommunfullmäktige, stadsfullmäktige, fullmäktige
  see: municipality, mayor, councillor, council meeting, municipal executive, town hall, district council, council committee
  see es: concejalía
  see sv: nämnd

councillor:
  bg: общински съветник, общински съветници
  cs: zastupitel, radní
  da: byrådsmedlem, kommunalpolitiker
  de: Ratsmitglied, Stadtverordnete, Gemeinderatsmitglied, Stadträte
  el: δημοτικοί σύμβουλοι
  en: councillor, local councillor, council member
  es: concejal, concejales
  et: volikogu liige
  fi: valtuutettu
  fr: conseiller municipal, conseillers municipaux, élu municipal
  ga: comhairleoir, comhairleoirí, comhairleora
  hr: vijećnik
  hu: önkormányzati képviselő
  it: consigliere comunale, consiglieri comunali, consigliere, consiglieri, incarichi politici, composizione consiglio
  lt: tarybos nariai
  lv: domes deputāti
  mt: kunsillier
  nl: raadslid, gemeenteraadslid, raadsleden, gemeenteraadsleden
  pl: radny, radni, radnych, skład rady
  pt: vereador
  ro: consilier local
  sk: poslanec zastupiteľstva, poslanci mesta
  sl: občinski svetnik, svetniki
  sv: kommunpolitiker
  see: city council, council meeting, municipal executive, politician, elected official

council meeting:
  bg: сесия на съвета
  cs: zasedání zastupitelstva
  da: byrådsmøde
  de: Ratssitzung, Gemeinderatssitzung
  el: συνεδρίαση δημοτικού συμβουλίου
  en: council meeting
  es: ?plenos, pleno municipal
  et: volikogu istung
  fi: valtuuston kokous
  fr: séance du conseil municipal, séance du conseil
  ga: cruinniú comhairle
  hr: sjednica vijeća
  hu: képviselő-testületi ülés, testületi ülés
  it: seduta del consiglio comunale, sedute del consiglio, sedute consiliari
  lt: tarybos posėdis, tarybos posėdžio
  lv: domes sēde, novada domes sēde, domes sēžu
  mt: laqgħa tal-kunsill
  nl: raadsvergadering
  pl: sesja rady
  pt: reunião de câmara
  ro: ședință de consiliu
  sk: zasadnutie zastupiteľstva
  sl: seja občinskega sveta
  sv: fullmäktigemöte
  see: city council, council minutes, councillor, municipal executive, plenary session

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
  fr: maire, maires
  ga: méara
  hr: gradonačelnik, načelnik općine, gradonačelnici, načelnik, načelnici
  hu: polgármester, főpolgármester
  it: sindaco, sindaci, sindaca
  lt: meras
  lv: mērs, domes priekšsēdētājs
  mt: sindku
  nl: burgemeester
  pl: burmistrz, prezydent miasta, wójt, wójtowie, burmistrzowie, wójci
  pt: presidente da câmara, prefeito, autarca
  ro: primar, primari, primarul, primăriță
  sk: starosta, primátor, starostka, starostovia
  sl: županja, župan
  sv: borgmästare, kommunalråd, kommunstyrelsens ordförande
  see: municipality, city council, alderman, town hall, village head
  see hr: župan
  see ro: viceprimar

parliament:
  bg: парламент, народно събрание, НС, парламентарен, парламентарни
  cs: parlament, poslanecká sněmovna, sněmovna, parlamentní, poslaneckých sněmoven
  da: parlament, folketing
  de: Parlament, Bundestag, Nationalrat
  el: κοινοβούλιο, βουλή, Βουλή των Ελλήνων
  en: parliament, parliamentary
  es: parlamento, congreso de los diputados, cortes generales
  et: parlament, riigikogu, parlamendi
  fi: eduskunta, parlamentti
  fr: parlement, assemblée nationale
  ga: parlaimint, oireachtas, an Dáil
  hr: parlament, sabor, saborski, parlamentarni
  hu: parlament, országgyűlés, parlamenti
  it: parlamento, camera dei deputati, parlamentare
  lt: parlamentas, seimas
  lv: parlaments, saeima
  mt: parlament
  nl: parlement, tweede kamer
  pl: parlament, sejm, parlamentarny
  pt: parlamento, assembleia da república
  ro: parlament, camera deputaților, parlamentar
  sk: parlament, národná rada, NR SR, parlamentný
  sl: parlament, državni zbor, parlamentarni
  sv: parlament, riksdag
  see: member of parliament, government, senate, regional parliament, election, political party, senator
  see da: Christiansborg

member of parliament:
  bg: народен представител, депутат
  cs: poslanec, poslanci
  da: folketingsmedlem
  de: Abgeordneter, Abgeordnete, Parlamentarier
  el: βουλευτής
  en: member of parliament, MP, MPs
  es: diputado
  et: parlamendiliige, saadik
  fi: kansanedustaja
  fr: député
  ga: teachta dála, TD
  hr: zastupnik, zastupnici
  hu: országgyűlési képviselő, képviselő
  it: deputato
  lt: seimo narys
  lv: deputāts
  mt: membru parlamentari, deputat
  nl: kamerlid, parlementslid, Kamerleden, parlementsleden, volksvertegenwoordiger
  pl: poseł, posła, posłowie, posłów
  pt: deputado
  ro: deputat
  sk: poslanec, poslanci
  sl: poslanec, poslanci
  sv: riksdagsledamot, riksdagsman
  see: parliament, senate, senator

election:
  bg: избори, изборен, вот, изборни
  cs: volby, volební, voleb
  da: valg
  de: Wahl
  el: εκλογές, εκλογικός
  en: election, electoral
  es: elecciones, electoral, comicios
  et: valimised, valimine
  fi: vaalit
  fr: élection, électoral
  ga: toghchán, toghcháin
  hr: izbori, izborni
  hu: választás
  it: elezioni, elettorale
  lt: rinkimai
  lv: vēlēšanas
  mt: elezzjoni
  nl: verkiezing, verkiezingen
  pl: wybory, wyborczy
  pt: eleição, eleições, eleitoral
  ro: alegeri, electoral
  sk: voľby, volebný, volieb
  sl: volitve, volilni, volitev
  sv: ?val, valet
  see: election results, general election, municipal election, vote, polling station, political party, election candidate, European election
  see da: valgdag
  see hu: voks
  see lt: VRK

election results:
  bg: изборен резултат
  cs: výsledky voleb
  da: valgresultat
  de: Wahlergebnis, Wahlergebnisse
  el: εκλογικά αποτελέσματα
  en: election results
  es: resultados electorales
  et: valimistulemused, valimistulemus
  fi: vaalitulos, vaalitulokset
  fr: résultats électoraux, résultats des élections
  ga: torthaí toghcháin
  hr: izborni rezultati
  hu: választási eredmény
  it: risultati elettorali, risultati elezioni, esiti elettorali, risultati delle votazioni
  lt: rinkimų rezultatai
  lv: vēlēšanu rezultāti
  mt: riżultati elettorali
  nl: verkiezingsuitslag, stemuitslag, verkiezingsresultaten
  pl: wyniki wyborów, wyniki głosowania
  pt: resultados eleitorais
  ro: rezultate alegeri
  sk: výsledky volieb
  sl: volilni izidi
  sv: valresultat, valresultaten
  see: election, vote count, general election, municipal election, European election, election candidate, polling station, vote share
  see it: risultati referendum

general election:
  bg: парламентарни избори
  cs: volby do sněmovny
  da: folketingsvalg
  de: Bundestagswahl, Parlamentswahl, Nationalratswahl
  el: βουλευτικές εκλογές
  en: parliamentary election, general election
  es: elecciones generales
  et: riigikogu valimised
  fi: eduskuntavaalit
  fr: élections législatives
  ga: olltoghchán, olltoghcháin
  hr: parlamentarni izbori
  hu: országgyűlési választás
  it: elezioni politiche, elezioni Camera
  lt: Seimo rinkimai
  lv: Saeimas vēlēšanas
  mt: elezzjoni ġenerali
  nl: Kamerverkiezingen, Tweede Kamerverkiezing, federale verkiezingen, parlementsverkiezing, verkiezingen Tweede Kamer, Tweede Kamer verkiezing
  pl: wybory parlamentarne, wybory do sejmu
  pt: legislativas
  ro: alegeri parlamentare
  sk: parlamentné voľby
  sl: državnozborske volitve
  sv: riksdagsval
  see: election, election results, municipal election, European election, election candidate, senate election
  broader: election

municipal election:
  bg: местни избори
  cs: komunální volby
  da: kommunalvalg
  de: Kommunalwahl, Gemeinderatswahl, Stadtratswahl
  el: δημοτικές εκλογές
  en: local election, municipal election
  es: elecciones municipales, elecciones locales
  et: kohalikud valimised
  fi: kuntavaalit
  fr: élections municipales
  ga: toghcháin áitiúla
  hr: lokalni izbori
  hu: önkormányzati választás
  it: elezioni comunali, elezioni amministrative, elezioni consiglio comunale, elezione sindaco
  lt: savivaldybių rinkimai
  lv: pašvaldību vēlēšanas
  mt: elezzjonijiet lokali
  nl: gemeenteraadsverkiezingen, gemeenteraadsverkiezing, lokale verkiezingen, verkiezingen gemeenteraad
  pl: wybory samorządowe, wybory lokalne
  pt: eleições autárquicas
  ro: alegeri locale
  sk: komunálne voľby
  sl: lokalne volitve
  sv: kommunalval
  see: election, election results, general election, European election, election candidate
  broader: election

vote:
  bg: гласуване, гласувам, ?глас
  cs: hlasování, hlasovat, ?hlas
  da: ?stemme, afstemning
  de: ?Stimme, abstimmen, Abstimmung, Stimmabgabe
  el: ψήφος, ψηφοφορία, ψηφίζω
  en: vote, to vote, voting
  es: voto, votar, votación
  et: hääletamine, hääletama, hääletus, hääled, hääletamise
  fi: äänestys, äänestää, äänestyksen
  fr: vote, voter, scrutin
  ga: vóta, vótáil, vótaí, vótála
  hr: glasovanje, glasovati, ?glas
  hu: szavazás, szavazat, szavazni, szavazatok
  it: voto, votare, votazione
  lt: balsavimas, balsuoti
  lv: balsojums, balsot, balsošana, balsis
  mt: vot, votazzjoni, ivvota
  nl: ?stem, ?stemmen, ?stemming, stemmen uitbrengen
  pl: głosowanie, głosować, ?głos, głosów
  pt: voto, votar, votação, votações
  ro: vot, a vota, votare, votez, voturi
  sk: hlasovanie, hlasovať, ?hlas
  sl: glasovanje, glasovati, ?glas, glasovi
  sv: ?röst, rösta, omröstning, röstning
  see: election, referendum, electoral roll, voter, ballot paper, polling card
  see en: register to vote

voter:
  bg: гласоподавател
  cs: volič
  da: vælger
  de: Wähler
  el: ψηφοφόρος
  en: voter
  es: votante, elector
  et: valija
  fi: äänestäjä
  fr: électeur, votant
  ga: vótálaí
  hr: glasač, birač
  hu: választópolgár, választók
  it: elettore, votanti
  lt: rinkėjas
  lv: vēlētājs
  mt: votant
  nl: kiezer
  pl: wyborca, wyborców
  pt: eleitor
  ro: alegător
  sk: volič
  sl: volivec, volivci
  sv: väljare
  see: vote, electoral roll, ballot paper

polling station:
  bg: избирателна секция, къде гласувам
  cs: volební místnost, kde volit
  da: valgsted, afstemningssted
  de: Wahllokal, Wahlbüros
  el: εκλογικό τμήμα
  en: polling station, polling place
  es: colegio electoral, mesa electoral, locales electorales
  et: valimisjaoskond, valimisjaoskonnad
  fi: äänestyspaikka
  fr: bureau de vote
  ga: stáisiún vótaíochta
  hr: biračko mjesto, gdje glasati
  hu: szavazóhelyiség, hol szavazhatok
  it: seggio elettorale, ?seggi, sede di voto, sedi di voto, sede di seggio
  lt: balsavimo apylinkė
  lv: vēlēšanu iecirknis
  mt: post tal-votazzjoni
  nl: stembureau, stemlokaal, stembureaus, kieslokaal, kiesbureau
  pl: lokal wyborczy, gdzie głosować, lokale wyborcze, lokali wyborczych, siedziba komisji wyborczej
  pt: assembleia de voto, mesa de voto
  ro: secție de votare, secția de vot
  sk: volebná miestnosť, kde voliť
  sl: volišče, kje volim
  sv: vallokal, röstningslokal, röstlokal
  see: election, vote, electoral district, polling district, electoral commission, early voting, election results, ballot box
  broader: election
  see da: stemme ved valg

electoral district:
  bg: избирателен район
  cs: volební obvod
  da: valgkreds
  de: Wahlkreis
  el: εκλογική περιφέρεια
  en: constituency, electoral district
  es: circunscripción electoral, distrito electoral
  et: valimisringkond, valimisringkonna
  fi: vaalipiiri
  fr: circonscription électorale, ?circonscription
  ga: toghcheantar, dáilcheantar
  hr: izborna jedinica
  hu: választókerület, választókerületek
  it: collegio elettorale
  lt: rinkimų apygarda
  lv: vēlēšanu apgabals
  mt: distrett elettorali
  nl: kieskring, kiesdistrict, kieskanton
  pl: okręg wyborczy
  pt: círculo eleitoral
  ro: circumscripție electorală
  sk: volebný obvod
  sl: volilni okraj, volilna enota
  sv: valkrets
  see: polling station, polling district, electoral commission, early voting

polling district:
  bg: избирателен участък
  cs: volební okrsek
  da: afstemningsområde
  de: Wahlbezirk, Stimmbezirk
  el: εκλογικό διαμέρισμα
  en: polling district
  es: sección electoral
  et: valimisjaoskonna piirkond
  fi: äänestysalue
  fr: secteur de vote
  ga: ceantar vótaíochta
  hr: područje biračkog mjesta
  hu: szavazókör, szavazókörök
  it: sezione elettorale
  lt: rinkimų apylinkė
  lv: vēlēšanu iecirkņa teritorija
  mt: żona tal-votazzjoni
  nl: stemdistrict
  pl: obwód głosowania, obwody wyborcze
  pt: secção de voto
  ro: arondare secții de votare
  sk: volebný okrsok
  sl: območje volišča
  sv: valdistrikt
  see: polling station, electoral district, electoral commission, early voting

political party:
  bg: политическа партия, партии
  cs: politická strana, strana politická
  da: politisk parti, partier
  de: politische Partei, Partei
  el: πολιτικό κόμμα, κόμμα
  en: political party, ?party
  es: partido político, ?partido, ?partidos
  et: erakond, poliitiline partei, erakonnad, partei
  fi: puolue, poliittinen puolue
  fr: parti politique
  ga: páirtí polaitiúil, páirtithe polaitiúla, páirtí
  hr: politička stranka, stranke
  hu: politikai párt, párt
  it: partito politico, partito, partiti
  lt: politinė partija, partija
  lv: politiskā partija, partija
  mt: partit politiku, partit
  nl: politieke partij, ?partijen
  pl: partia polityczna, ?partie, ugrupowanie
  pt: partido político, partido, partidos
  ro: partid politic, ?partide
  sk: politická strana
  sl: politična stranka, stranke v parlamentu
  sv: politiskt parti, partier
  see: election, parliament, parliamentary group, party financing, party members
  see de: CDU, SPD
  see en: politics
  see fi: kokoomus, kokoomuksen
  see mt: PL, PN
  see nl: VVD
  see pl: komitety wyborcze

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
  pl: referendum, referenda, głosowanie ludowe
  pt: referendo, referendos
  ro: referendum, referendumuri
  sk: referendum
  sl: referendum
  sv: folkomröstning
  see: vote, election
  broader: citizen participation

public procurement:
  bg: обществени поръчки, обществена поръчка
  cs: veřejné zakázky, veřejná zakázka, zakázky, zadávání zakázek, veřejných zakázek
  da: offentligt indkøb, offentlige indkøb, ?udbud, offentlige udbud
  de: öffentliche Beschaffung, Vergabe, öffentlicher Auftrag, Beschaffung, Vergabeverfahren
  el: δημόσιες συμβάσεις, δημόσιες προμήθειες, δημόσια σύμβαση
  en: public procurement, procurement, public contracts, public tenders, government contracts, public purchasing
  es: contratación pública, compras públicas, contratos públicos, contratación del sector, contratación administrativa, contratos mayores
  et: riigihange, riigihanked, hange, hanked, hankeleping
  fi: julkinen hankinta, julkiset hankinnat, hankinta, kilpailutus, kilpailutuksen
  fr: marché public, marchés publics, commande publique, achats publics
  ga: soláthar poiblí, conarthaí poiblí, soláthar, conarthaí rialtais
  hr: javna nabava, nabava javna, javno naručivanje
  hu: közbeszerzés, közbeszerzési eljárás
  it: appalti pubblici, appalto pubblico, contratti pubblici, appalti
  lt: viešieji pirkimai, viešasis pirkimas, viešųjų pirkimų
  lv: publiskais iepirkums, iepirkums
  mt: akkwist pubbliku, kuntratti pubbliċi, kuntratti tal-gvern
  nl: overheidsopdracht, openbare aanbesteding, inkoop overheid
  pl: zamówienia publiczne, zamówienie publiczne
  pt: contratação pública, contratos públicos, compras públicas
  ro: achiziții publice, achiziție publică, licitații publice, achiziții
  sk: verejné obstarávanie, verejná zákazka, obstarávanie, zákazky, verejných zákaziek
  sl: javno naročilo, javna naročila, javno naročanje
  sv: offentlig upphandling, upphandling, upphandla
  see: call for tenders, contract award, procurement law, contracting authority, contract register
  see bg: АОП
  see da: SKI, SKI-aftale
  see de: VgV
  see el: ΕΣΗΔΗΣ, ΚΗΜΔΗΣ
  see es: PLACSP, perfil del contratante
  see fr: BOAMP, DCE
  see ga: eTenders
  see hr: EOJN
  see it: MEPA, Consip
  see lt: CVP IS, VPT
  see lv: EIS, IUB
  see mt: ePPS
  see pt: base.gov
  see ro: SEAP, SICAP
  see sk: ÚVO
  see sl: enaročanje
  see sv: ramavtalsupphandling

procurement law:
  bg: ЗОП, закон за обществените поръчки
  cs: zákon o zadávání veřejných zakázek
  da: udbudslov
  de: Vergaberecht
  el: δίκαιο δημοσίων συμβάσεων
  en: procurement law
  es: ley de contratos del sector público
  et: riigihangete seadus
  fi: hankintalaki, hankintalain
  fr: code des marchés, code de la commande publique
  ga: dlí soláthair
  hr: zakon o nabavi
  hu: közbeszerzési törvény
  it: codice appalti
  lt: viešųjų pirkimų įstatymas
  lv: publisko iepirkumu likums
  mt: liġi tal-akkwist pubbliku
  nl: aanbestedingswet
  pl: PZP, prawo zamówień publicznych
  pt: código dos contratos públicos
  ro: legea achizițiilor publice
  sk: zákon o verejnom obstarávaní
  sl: zakon o javnem naročanju
  sv: LOU
  see: public procurement

call for tenders:
  bg: търг, покана за оферти, тръжна процедура, тендер, тръжен
  cs: výběrové řízení, zadávací řízení, tendr, výběrová řízení, výběrko
  da: udbudsbekendtgørelse, licitation, udbudsopslag, EU-udbud
  de: Ausschreibung, Vergabebekanntmachung, ?Submission, ?Tender, Auftragsbekanntmachung
  el: διαγωνισμός, προκήρυξη διαγωνισμού, πρόσκληση υποβολής προσφορών, προκήρυξη
  en: call for tenders, tender, tender notice, invitation to tender, RFP, request for proposal, contract notice
  es: licitación, concurso público, licitaciones, anuncio de licitación
  et: hanketeade, pakkumiskutse, hankemenetlus, hanketeated
  fi: tarjouspyyntö, tarjouskilpailu, hankintailmoitus, tarjouspyynnöt, kilpailuttaa, hankintailmoitukset
  fr: appel d'offres, avis de marché, AO, consultation des entreprises
  ga: glao ar thairiscintí, tairiscint, fógra tairisceana, tairiscintí
  hr: natječaj, poziv na nadmetanje, javno nadmetanje, tender, nadmetanje
  hu: ajánlati felhívás, tender, ajánlattételi felhívás, versenytárgyalás, EKR-hirdetmény, pályázatot kiírni
  it: gara d'appalto, bando di gara, ?gara, gare pubbliche, ?bando, ?bandi, avviso di gara
  lt: ?konkursas, kvietimas teikti pasiūlymus, pirkimo skelbimas, pirkimo konkursas, viešieji konkursai
  lv: iepirkuma konkurss, iepirkuma paziņojums, konkurss
  mt: sejħa għall-offerti, offerta pubblika, tender, tenders, offerti pubbliċi
  nl: aanbesteding, aankondiging van opdracht, tender
  pl: przetarg, ogłoszenie o zamówieniu, ogłoszenia o przetargach
  pt: concurso público, anúncio de concurso, licitação, licitações, ?concurso
  ro: licitație, cerere de oferte, anunț de participare
  sk: ?súťaž, verejná súťaž, tender, výberové konanie, tendre
  sl: javni razpis, razpis, razpisni, tender, natečaj
  sv: anbudsinfordran, anbud, upphandlingsannons, pågående upphandlingar, anbudsgivning
  see: public procurement, tender documents
  broader: public procurement
  see da: afgive tilbud, udbudsportal
  see el: πρόσκληση ενδιαφέροντος
  see et: pakkumuse esitamine
  see fi: Hilma
  see fr: soumissionner
  see lv: cenu aptauja
  see nl: TenderNed, inschrijven op tender
  see sv: lämna anbud

contract award:
  bg: възлагане на поръчка, обявление за възложена поръчка
  cs: zadání zakázky
  da: kontrakttildeling, ordretildeling
  de: ?Zuschlag, Auftragsvergabe, vergebene Aufträge, Vergabeergebnis
  el: ανάθεση σύμβασης, κατακύρωση, αναθέσεις
  en: contract award, award notice, awarded contracts, tender results
  es: adjudicación, contratos adjudicados, adjudicaciones, contratos formalizados
  et: hankelepingu sõlmimine, hankija otsus
  fi: hankintapäätös, jälki-ilmoitus, hankintapäätöksen, jälki-ilmoituksen
  fr: attribution de marché, avis d'attribution, marché attribué, marchés attribués, marchés conclus
  ga: dámhachtain conartha, fógra dámhachtana
  hr: dodjela ugovora, odluka o odabiru
  hu: szerződés odaítélése
  it: aggiudicazione, ?affidamento, contratti aggiudicati, ?affidamenti, appalto aggiudicato, esiti di gara, aggiudicazioni
  lt: sudarytos pirkimo sutartys
  lv: līguma slēgšanas tiesību piešķiršana, iepirkuma rezultāti
  mt: għoti ta' kuntratt
  nl: ?gunning, gegunde opdracht, gegunde opdrachten, gunningen
  pl: udzielenie zamówienia, wybór oferty, wyniki przetargów, udzielone zamówienia
  pt: adjudicação, contratos adjudicados, adjudicações
  ro: atribuirea contractului, atribuire contract, anunț de atribuire, contracte atribuite
  sk: zadanie zákazky
  sl: oddaja naročila
  sv: tilldelning av kontrakt, tilldelningsbeslut
  see: public procurement, call for tenders, contractor, minor contract, direct award, contract value
  broader: public procurement
  see et: hanke võitja

public service:
  bg: обществена услуга, административна услуга
  cs: veřejná služba, veřejné služby, veřejných služeb
  da: offentlig service, offentlige tjenester, offentlige ydelser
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
  see da: velfærd

e-government:
  bg: електронно управление, електронно правителство, електронни услуги, е-управление, е-услуги, е-правителство
  cs: egovernment, elektronická veřejná správa, online úřad, e-government
  da: digital forvaltning, digital selvbetjening, digital kommune, offentlig digitalisering
  de: E-Government, digitale Verwaltung, Online-Verwaltung, digitale Behörde, Behördengänge online
  el: ηλεκτρονική διακυβέρνηση, ψηφιακή διακυβέρνηση, ψηφιακό κράτος, e-government
  en: e-government, digital government, online public services, egovernment, online government services, government online
  es: administración electrónica, sede electrónica, gobierno digital, trámites online, trámites en línea, administración digital
  et: e-riik, e-valitsus, e-teenused, digiriik, e-riigi
  fi: sähköinen hallinto, sähköinen asiointi, sähköiset palvelut, asioi verkossa
  fr: administration électronique, administration numérique, démarches en ligne, dématérialisation administrative, e-administration
  ga: ríomhrialtas, rialtas digiteach, ríomhrialtais
  hr: e-uprava, digitalna uprava, online uprava, eUprava
  hu: e-kormányzat, elektronikus ügyintézés, online ügyintézés, e-kormányzatok
  it: amministrazione digitale, governo elettronico, servizi online, PA digitale, e-government, servizi online PA
  lt: e. valdžia, elektroninė valdžia, elektroninės paslaugos, e. paslaugos, elektroninės paslaugos gyventojams
  lv: e-pārvalde, e-pakalpojumi, e-valdība, e-pārvalžu, e-pakalpojumi valstī
  mt: gvern elettroniku, gvern diġitali, eGov
  nl: e-overheid, digitale overheid, online overheid, digitale gemeente
  pl: e-administracja, administracja elektroniczna, e-usługi, e-urząd, urząd online, sprawy urzędowe online
  pt: governo eletrônico, administração eletrónica, serviços públicos online, administração digital
  ro: e-guvernare, guvernare electronică, servicii publice online, servicii online primărie, administrație digitală, guvernare digitală
  sk: elektronická verejná správa, elektronické služby, eGovernment, online úrad, e-government
  sl: e-uprava, digitalna uprava, eUprava, spletna uprava, e-storitve države
  sv: e-förvaltning, digital förvaltning, e-tjänst, digital myndighet, digital kommun
  see: public service, public administration, administrative procedure, digital service
  see bg: електронно подаване
  see cs: portál občana
  see da: borger.dk
  see de: Onlinezugangsgesetz, OZG
  see el: gov.gr
  see es: carpeta ciudadana
  see et: eesti.ee, riigiportaal
  see fi: Suomi.fi
  see ga: gov.ie, MyGovID, seirbhísí rialtais
  see hr: e-građani, eGrađani
  see hu: ügyintézés, digitális állampolgárság
  see lt: elektroniniai valdžios vartai, epaslaugos.lt
  see lv: latvija.lv
  see mt: servizz.gov.mt, e-ID servizzi
  see nl: MijnOverheid
  see pl: gov.pl
  see pt: gov.pt, ePortugal
  see ro: ghiseul
  see sk: slovensko.sk
  see sv: Mina sidor

citizen service office:
  bg: център за административно обслужване, гише, ЦАО
  cs: czech point, CzechPOINT
  da: borgerservice, servicecenter, borgerservicecenter, kommunens borgerservice, servicecentre, borgerservicecentre
  de: Bürgeramt, Bürgerbüro, Bürgerservice, Bürgerbüros, Bürgerservicestelle
  el: ΚΕΠ, κέντρο εξυπηρέτησης πολιτών, δημοτικό ΚΕΠ, εξυπηρέτηση πολιτών
  en: citizen service office, service counter, one-stop shop, citizens office, council office
  es: oficina de atención ciudadana, atención al ciudadano, OAC, ventanilla única, oficinas de atención al ciudadano
  et: teeninduspunkt, infopunkt
  fi: asiointipiste, palvelupiste, yhteispalvelupiste
  fr: accueil du public, guichet unique, france services, maison France services, ?guichet, point d'accueil
  ga: oifig seirbhíse poiblí, ionad ilfhreastail, Faisnéis do Shaoránaigh
  hr: šalter, jedinstveno upravno mjesto, gradski ured
  hu: kormányablak, okmányiroda, kormányablakok, ügyfélszolgálati iroda
  it: sportello, ufficio relazioni con il pubblico, URP, sportello al cittadino
  lt: vieno langelio principas, gyventojų aptarnavimas, vienas langelis, klientų aptarnavimo centras
  lv: klientu apkalpošanas centrs, vienas pieturas aģentūra, VPVKAC, apmeklētāju apkalpošana
  mt: servizz taċ-ċittadin, punt uniku ta' kuntatt, ċentru servizz
  nl: gemeenteloket, burgerzaken, loket, ?balie, gemeentebalie, burgerloket, dienst burgerzaken, stadsloket
  pl: punkt obsługi mieszkańców, wydział obsługi mieszkańców, obsługa mieszkańców, biuro obsługi mieszkańców, biuro obsługi klienta urzędu
  pt: loja do cidadão, balcão de atendimento, espaço cidadão, balcão único, atendimento ao munícipe
  ro: ghișeu unic, relații cu publicul, ghișeu, ghișee
  sk: klientske centrum
  sl: upravna enota, SPOT točka, urad za občane
  sv: medborgarkontor, servicekontor, medborgarservice, kontaktcenter kommun, medborgarkontoret
  see: public service, town hall
  see bg: общинска администрация
  see cs: podatelna, úřední záležitosti, podatelen
  see de: Behördengänge
  see en: citizens advice
  see es: OMIC, 010, oficina de registro
  see ga: Intreo
  see hr: matičar ured
  see mt: servizz.gov
  see pl: sprawy urzędowe
  see ro: registratură primărie, program cu publicul primărie
  see sk: magistrát, vybavovanie na úrade

town hall:
  bg: кметство, сграда на общината
  cs: radnice
  da: rådhus, kommunekontor
  de: Rathaus, Gemeindeamt, Amtssitz
  el: δημαρχείο
  en: town hall, city hall
  es: casa consistorial, casa de la villa, edificio del ayuntamiento
  et: raekoda, vallamaja
  fi: kaupungintalo, kunnantalo, raatihuone
  fr: mairie, hôtel de ville, mairies
  ga: halla baile, halla na cathrach
  hr: gradska vijećnica, vijećnica
  hu: városháza, polgármesteri hivatal, önkormányzati hivatal
  it: palazzo comunale, palazzo municipale, palazzo del comune, sede comunale
  lt: rotušė
  lv: rātsnams, novada ēka
  mt: binja tal-muniċipju
  nl: gemeentehuis, stadhuis, gemeentehuizen, raadhuis, stadskantoor, stadhuizen, raadhuizen, districtshuis
  pl: ratusz, urząd gminy, urząd miasta
  pt: paços do concelho, edifício da câmara
  ro: clădirea primăriei, sediul primăriei
  sk: radnica, mestský úrad, miestny úrad
  sl: mestna hiša, rotovž
  sv: stadshus, rådhus, kommunhus, stadshuset, kommunkontor, kommunhuset
  see: municipality, mayor, city council, citizen service office
  broader: public building
  see et: linnavalitsus
  see fr: horaires mairie

application form:
  bg: формуляр, ?бланка
  cs: formulář, tiskopis
  da: blanket, ansøgningsskema, blanketter, formular
  de: Formular, Antragsformular, Vordruck
  el: έντυπο
  en: application form, ?form
  es: formulario, ?impreso
  et: ?vorm, taotlusvorm
  fi: lomake, hakulomake
  fr: formulaire, cerfa, formulaire administratif
  ga: foirm iarratais, ?foirm, ?foirme, ?foirmeacha
  hr: obrazac, obrasci, formular
  hu: űrlap, nyomtatvány, igénylőlap
  it: ?modulo, modulistica, modulo di domanda
  lt: prašymo forma, blankas, paraiškos forma
  lv: veidlapa
  mt: formola
  nl: formulier, aanvraagformulier, invulformulier
  pl: formularz
  pt: formulário, impresso, minuta de requerimento
  ro: formular, ?formulare, formulare tipizate, cerere tip
  sk: formulár, tlačivo
  sl: obrazec, obrazci
  sv: blankett, formulär, ansökningsblankett
  see: e-government, permit, official application

official application:
  bg: заявление, заявления, молба
  cs: žádost
  da: ansøgning, ansøge
  de: Antrag, beantragen
  el: αίτηση
  en: application to authority, ?apply
  es: solicitud, ?instancia
  et: taotlus, avaldus, taotlused, avaldused, taotlema
  fi: hakemus, hakemukset, ?hakea
  fr: demande administrative, dossier de demande
  ga: iarratas, iarratais
  hr: ?zahtjev, molba
  hu: kérelem, kérelmek, kérvény
  it: ?domanda, ?istanza
  lt: prašymas
  lv: iesniegums, pieteikums
  mt: applikazzjoni għal servizz, applika, ?applikazzjoni
  nl: ?aanvragen
  pl: wniosek, wnioski, ?podanie
  pt: requerimento, ?pedido
  ro: ?cerere
  sk: žiadosť
  sl: ?vloga, prošnja
  sv: ansökan, ansöka, ansökningar
  see: application form

permit:
  bg: разрешение, разрешително, разрешения
  cs: povolení, povolit, koncese na provoz
  da: tilladelse, bevilling, godkendelse, søge tilladelse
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
  pl: zezwolenie, pozwolenie
  pt: autorização, alvará, autorizações, ?licença
  ro: autorizație, ?aviz, autorizații, permise
  sk: povolenie, povoliť
  sl: dovoljenje, dovoliti
  sv: tillstånd, söka tillstånd, tillståndsansökan
  see: building permit, application form
  see da: dispensation
  see sv: dispens

building permit:
  bg: разрешение за строеж, строително разрешение, строеж разрешение
  cs: stavební povolení
  da: byggetilladelse, byggesag, søge byggetilladelse, byggesagsbehandling
  de: Baugenehmigung, Bauantrag, Baubewilligung
  el: οικοδομική άδεια, άδεια δόμησης, πολεοδομία άδεια
  en: building permit, planning permission, planning application, building permission, planning consent
  es: licencia de obras, licencia urbanística, permiso de construcción, licencia de obra, licencia de construcción, permisos de obra
  et: ehitusluba, ehitusload
  fi: rakennuslupa, rakentamislupa, rakennusluvat, toimenpidelupa, rakentamisluvan
  fr: permis de construire, autorisation d'urbanisme
  ga: cead pleanála, iarratas pleanála
  hr: građevinska dozvola, gradnja dozvola
  hu: építési engedély
  it: permesso di costruire, concessione edilizia, licenza edilizia, titoli abilitativi, titoli edilizi
  lt: statybos leidimas, statybą leidžiantis dokumentas, leidimas statyti
  lv: būvatļauja
  mt: permess tal-bini, permess tal-ippjanar, permess tal-bini PA, applikazzjoni tal-ippjanar
  nl: bouwvergunning, omgevingsvergunning, bouwaanvraag, verbouwen vergunning
  pl: pozwolenie na budowę, pozwolenie budowlane, decyzje budowlane
  pt: licença de construção, alvará de construção, licença de obras
  ro: autorizație de construire, autorizații de construire, autorizație de construcție, autorizație casă
  sk: stavebné povolenie
  sl: gradbeno dovoljenje
  sv: bygglov, bygglovsansökan, söka bygglov
  see: permit, urban planning, building, minor building works, building application, zoning plan
  broader: permit
  see bg: акт 16
  see cs: stavební úřad, ohlášení stavby
  see da: BBR-meddelelse
  see de: Bauamt
  see el: e-άδειες
  see es: obra mayor, obras mayores
  see et: ehitusteatis
  see fi: Lupapiste
  see fr: déclaration préalable, déclaration de travaux
  see ga: pleanáil, pleanála
  see hr: legalizacija, prijava gradnje
  see hu: egyszerű bejelentés, építéshatóság
  see lv: būvprojekts, BIS
  see pl: zgłoszenie budowy
  see pt: comunicação prévia
  see sk: stavebný úrad, ohlásenie stavby
  see sl: prijava gradnje
  see sv: bygganmälan, attefallshus

identity card:
  bg: лична карта, документ за самоличност, лични карти, личен документ, нова лична карта
  cs: občanský průkaz, občanka, doklad totožnosti, občanek
  da: identitetskort, legitimation, ID-kort
  de: Personalausweis, Ausweis, Perso
  el: δελτίο ταυτότητας, ταυτότητα, νέα ταυτότητα
  en: identity card, ID card, identity document, ID
  es: documento de identidad, DNI, carnet de identidad, renovar DNI
  et: ID-kaart, isikutunnistus, isikut tõendav dokument, ID-kaardid, isikutunnistused
  fi: henkilökortti, henkkarit, henkilöllisyystodistus, henkilötodistus, henkilöllisyystodistuksen
  fr: carte d'identité, CNI, pièce d'identité, papiers d'identité
  ga: cárta aitheantais
  hr: osobna iskaznica, osobna
  hu: személyi igazolvány, személyi, igazolványok, személyi okmányok, személyi csere
  it: carta d'identità, CIE, documento d'identità
  lt: asmens tapatybės kortelė, asmens dokumentai, ID kortelė
  lv: personas apliecība, eID karte, ID karte
  mt: karta tal-identità, ID card
  nl: identiteitskaart, identiteitsbewijs, ID-kaart, ID-bewijs
  pl: dowód osobisty
  pt: cartão de cidadão, bilhete de identidade, renovar cartão de cidadão, documento de identificação, carteira de identidade
  ro: carte de identitate, buletin, buletin de identitate, schimbare buletin, act de identitate
  sk: občiansky preukaz, občiansky, doklad totožnosti
  sl: osebna izkaznica, osebna, osebni dokument
  sv: id-kort, identitetskort, legitimation, leg
  see: civil registry, citizenship, passport
  see de: Passamt
  see mt: Identità
  see nl: eID

passport:
  bg: паспорт, международен паспорт
  cs: cestovní pas, pas
  da: ?pas, nyt pas
  de: Reisepass, ?Pass, Reisepässe
  el: διαβατήριο, διαβατήρια
  en: passport, renew passport, passports
  es: pasaporte
  et: ?pass, passi taotlemine
  fi: passi, hakea passia
  fr: passeport
  ga: ?pas, pas Éireannach, pasanna, athnuachan pas
  hr: putovnica, pasoš
  hu: útlevél, útlevelek
  it: passaporto
  lt: ?pasas, paso keitimas
  lv: pase
  mt: passaport
  nl: paspoort, paspoort aanvragen, reispas
  pl: paszport, wyrobić paszport
  pt: passaporte
  ro: pașaport, pașapoarte
  sk: cestovný pas, pas
  sl: potni list
  sv: ?pass, passansökan, förnya pass
  see: identity card

civil registry:
  bg: гражданско състояние
  cs: matrika
  da: civilregistrering
  de: Standesamt, Personenstand
  el: ληξιαρχείο, ληξιαρχική πράξη
  en: civil registry, registry office, register birth
  es: registro civil
  et: perekonnaseis
  fi: maistraatti
  fr: état civil, acte d'état civil
  ga: clárlann sibhialta, clárú sibhialta
  hr: matični ured
  hu: anyakönyv, anyakönyvi hivatal
  it: stato civile
  lt: civilinė metrikacija, metrikacija
  lv: dzimtsarakstu nodaļa
  mt: reġistru pubbliku, stat ċivili
  nl: burgerlijke stand
  pl: urząd stanu cywilnego, USC
  pt: registo civil, registo de nascimento, registro civil
  ro: stare civilă
  sk: matrika, matričný úrad
  sl: matični register
  sv: civilståndsregister
  see: population register, birth certificate, residence registration, identity card, population, marriage certificate, residence certificate, death certificate
  see bg: ЕГН, постоянен адрес
  see cs: trvalé bydliště, rodné číslo, rodných čísel
  see da: CPR-nummer
  see el: πιστοποιητικό οικογενειακής κατάστασης
  see et: rahvastikuregistri väljavõte
  see fi: virkatodistus, DVV, henkilötunnus
  see fr: livret de famille
  see hr: izvadak iz matice, domovnica
  see hu: lakcím, lakcímkártya
  see lv: PMLP
  see nl: uittreksel
  see pl: PESEL
  see sk: trvalý pobyt, rodné číslo
  see sl: stalno prebivališče, EMŠO, izpisek iz matičnega
  see sv: personbevis, folkbokförd

population register:
  bg: регистър на населението, ЕСГРАОН
  cs: evidence obyvatel
  da: folkeregister, CPR, folkeregistre
  de: Melderegister, Einwohnermeldeamt, Meldeamt, Einwohnerregister, Bevölkerungsregister
  el: μητρώο πολιτών
  en: population register, residents register
  es: padrón municipal, padrón, padrón de habitantes
  et: rahvastikuregister
  fi: väestörekisteri, väestötietojärjestelmä
  fr: registre de population, registre de la population
  ga: clár daonra
  hr: registar stanovništva
  hu: népesség-nyilvántartás
  it: registro della popolazione, anagrafe della popolazione, ?anagrafe, ANPR
  lt: gyventojų registras
  lv: iedzīvotāju reģistrs
  mt: reġistru tal-popolazzjoni
  nl: bevolkingsregister, basisregistratie personen, BRP, rijksregister
  pl: ewidencja ludności, rejestr mieszkańców
  pt: registo da população
  ro: evidența populației, evidența persoanelor
  sk: register obyvateľov
  sl: register prebivalstva
  sv: folkbokföring, befolkningsregister
  see: civil registry, population, residence registration, birth certificate, marriage certificate, residence certificate
  see pl: PESEL

birth certificate:
  bg: акт за раждане
  cs: rodný list
  da: fødselsattest
  de: Geburtsschein, Geburtsurkunden, Geburtsurkunde
  el: πιστοποιητικό γέννησης
  en: birth certificate, birth record
  es: certificado de nacimiento, partida de nacimiento
  et: sünnitunnistus, sünnitunnistused
  fi: syntymätodistus
  fr: acte de naissance, extrait de naissance
  ga: teastas breithe, teastais bhreithe
  hr: rodni list
  hu: születési anyakönyvi kivonat
  it: certificato di nascita, atti di nascita
  lt: gimimo liudijimas
  lv: dzimšanas apliecība
  mt: ċertifikat tat-twelid, ċertifikati tat-twelid
  nl: geboortecertificaat, geboorteaktes, geboorteakte
  pl: akt urodzenia
  pt: certidão de nascimento, assento de nascimento
  ro: certificat de naștere
  sk: rodný list
  sl: rojstni list
  sv: födelseattest
  see: civil registry, birth, population register, residence registration, marriage certificate, residence certificate

residence registration:
  bg: адресна регистрация
  cs: přihlášení k pobytu
  da: flytning af adresse, melde flytning
  de: Wohnsitz anmelden, Wohnsitzanmeldung, Ummeldung
  el: δήλωση κατοικίας
  en: address registration, residence registration, registered residents
  es: empadronamiento, empadronados, altas padrón, altas padronales, altas en el padrón
  et: elukoha registreerimine
  fi: muuttoilmoitus
  fr: déclaration de domicile
  ga: clárú seolta
  hr: prijava prebivališta
  hu: lakcímbejelentés
  it: cambio di residenza, iscrizioni anagrafiche, iscritti in anagrafe
  lt: deklaruoti gyvenamąją vietą
  lv: deklarēt dzīvesvietu
  mt: reġistrazzjoni tal-indirizz
  nl: adreswijziging, inschrijven gemeente, domiciliëring
  pl: meldunek, zameldowanie, zameldowani, meldunki
  pt: alteração de morada
  ro: schimbare domiciliu
  sk: prihlásenie na pobyt
  sl: prijava prebivališča
  sv: flyttanmälan, anmäla flytt
  see: civil registry, change of residence, moving house, population register, birth certificate, marriage certificate, residence certificate

citizenship:
  bg: гражданство
  cs: státní občanství
  da: statsborgerskab, indfødsret, nationalitet
  de: Staatsangehörigkeit, Staatsbürgerschaft, Nationalität
  el: ιθαγένεια, υπηκοότητα
  en: citizenship, nationality
  es: nacionalidad, ciudadanía
  et: kodakondsus
  fi: kansalaisuus, kansalaisuuden
  fr: citoyenneté, nationalité
  ga: saoránacht, náisiúntacht
  hr: državljanstvo
  hu: állampolgárság
  it: cittadinanza, nazionalità
  lt: pilietybė
  lv: pilsonība
  mt: ċittadinanza, nazzjonalità
  nl: burgerschap, nationaliteit, Nederlanderschap
  pl: obywatelstwo, narodowość
  pt: nacionalidade, cidadania
  ro: cetățenie, naționalitate
  sk: štátne občianstvo
  sl: državljanstvo
  sv: medborgarskap, nationalitet
  see: citizen, naturalisation, dual citizenship, migration, civil registry, foreign population
  see cs: občanský
  see da: dansk statsborger
  see en: become citizen
  see es: nacionalidad española
  see et: kodakondsuse taotlemine, kodakondsuse taotlemise
  see fi: kansalaisuushakemus, kansalaisuushakemuksen
  see mt: passaport Malti
  see pl: obywatelski, obywatelskiego
  see pt: nacionalidade portuguesa
  see sk: občiansky život

citizen:
  bg: гражданин, граждани
  cs: občan
  da: borger, statsborger
  de: Bürger, Staatsbürger
  el: πολίτης
  en: citizen
  es: ciudadano
  et: kodanik
  fi: kansalainen, kansalaiset
  fr: citoyen
  ga: saoránach, saoránaigh
  hr: građanin, državljanin, građani, državljani
  hu: állampolgár, polgár
  it: cittadino
  lt: pilietis, piliečiai
  lv: pilsonis
  mt: ċittadin, ċittadini
  nl: burger
  pl: obywatel
  pt: cidadão, cidadã
  ro: cetățean
  sk: občan
  sl: državljan
  sv: medborgare
  see: citizenship, naturalisation, dual citizenship

citizen participation:
  bg: гражданско участие
  cs: participace občanů, zapojení občanů
  da: borgerinddragelse, medindflydelse, borgerdialog
  de: Bürgerbeteiligung, ?mitmachen, Bürgerdialog
  el: συμμετοχή πολιτών
  en: citizen participation, public participation
  es: participación ciudadana, ?participación
  et: kaasamine, kaasamise
  fi: osallisuus, osallistuminen, vaikuttaminen, osallisuuden
  fr: participation citoyenne, démocratie participative
  ga: rannpháirtíocht saoránach
  hr: sudjelovanje građana
  hu: társadalmi részvétel
  it: partecipazione dei cittadini, ?partecipazione, cittadinanza attiva
  lt: piliečių dalyvavimas
  lv: sabiedrības līdzdalība
  mt: parteċipazzjoni taċ-ċittadini
  nl: burgerparticipatie, meedenken, ?participatie, meepraten
  pl: partycypacja społeczna, głos mieszkańców
  pt: participação cidadã, participação pública, ?participação
  ro: participare cetățenească, ?participare
  sk: účasť občanov, zapojenie občanov
  sl: sodelovanje javnosti
  sv: medborgardialog, medborgarinflytande, delaktighet
  see: petition, participatory budget, public consultation, municipality, vote, citizens' initiative, residents' meeting
  see bg: обществен форум
  see et: rahvaküsitlus, rahvaküsitlused
  see hr: mjesni zbor
  see lv: ManaBalss
  see sl: pobuda

petition:
  bg: петиция
  cs: petice
  da: underskriftindsamling
  de: Petition
  el: συλλογή υπογραφών
  en: petition
  es: petición ciudadana, recogida de firmas
  et: petitsioon
  fi: vetoomus
  fr: pétition
  ga: achainí
  hr: peticija
  hu: petíció
  it: petizione
  lt: peticija
  lv: petīcija
  mt: petizzjoni
  nl: petitie, verzoekschrift
  pl: petycja
  pt: petição, petições
  ro: petiții
  sk: petícia, petícií
  sl: peticija
  sv: namninsamling
  see: citizen participation, public consultation, participatory budget, citizens' initiative, residents' meeting
  see de: Bürgerantrag
  broader: citizen participation

participatory budget:
  bg: граждански бюджет
  cs: participativní rozpočet
  da: borgerbudget
  de: Bürgerhaushalt, Bürgerbudget
  el: συμμετοχικός προϋπολογισμός
  en: participatory budget
  es: presupuestos participativos
  et: kaasav eelarve
  fi: osallistuva budjetointi
  fr: budget participatif
  ga: buiséadú rannpháirteach
  hr: participativni proračun
  hu: részvételi költségvetés
  it: bilancio partecipativo
  lt: dalyvaujamasis biudžetas
  lv: līdzdalības budžets
  mt: baġit parteċipattiv
  nl: burgerbegroting, burgerbudget
  pl: budżet obywatelski, budżet partycypacyjny
  pt: orçamento participativo
  ro: bugetare participativă
  sk: participatívny rozpočet
  sl: participativni proračun
  sv: medborgarbudget
  see: citizen participation, public consultation, petition, citizens' initiative, residents' meeting
  see nl: wijkbudget
  broader: citizen participation

public consultation:
  bg: обществено обсъждане, обществени консултации
  cs: veřejná diskuse
  da: høring
  de: öffentliche Konsultation, Konsultation, Öffentlichkeitsbeteiligung
  el: δημόσια διαβούλευση, διαβούλευση
  en: public consultation, ?consultation
  es: consulta pública, consultas ciudadanas
  et: avalik konsultatsioon
  fi: julkinen kuuleminen
  fr: consultation publique, enquête publique, concertation
  ga: comhairliúchán poiblí, comhairliúcháin phoiblí
  hr: javno savjetovanje, savjetovanje s javnošću
  hu: társadalmi egyeztetés
  it: consultazione pubblica
  lt: viešoji konsultacija, konsultacijos su visuomene
  lv: sabiedriskā apspriešana
  mt: konsultazzjoni pubblika
  nl: inspraak, openbaar onderzoek, internetconsultatie
  pl: konsultacje społeczne, ?konsultacje
  pt: consulta pública
  ro: consultare publică, dezbatere publică, consultări publice
  sk: verejná diskusia
  sl: javna razprava, posvet z občani
  sv: samråd
  see: citizen participation, petition, participatory budget, citizens' initiative, residents' meeting
  broader: citizen participation

defect report:
  bg: сигнал на гражданин, сигнал за нередност, сигнали, сигнал за дупка, оплакване от гражданин
  cs: hlášení závad, podnět občana, nahlásit závadu, nahlásit díru
  da: fejlmelding, giv et praj, melde fejl
  de: Mängelmelder, Anliegenmanagement, Schadensmeldung, Schlagloch melden, Bürgerbeschwerden
  el: αναφορά προβλήματος, αίτημα πολίτη, αναφορά βλάβης, αίτημα στον δήμο
  en: defect report, issue reporting, service request, report a problem, report pothole, report damage, pothole report
  es: incidencias urbanas, avisos ciudadanos, quejas vecinales, avisar de un bache, incidencia en la calle, incidencias vía pública
  et: veateade, heakorrateade, rikketeade, anna teada probleemist, veateated, heakorrateated, rikketeated
  fi: vikailmoitus, palautepalvelu, asukaspalaute, ilmoita viasta, palaute kaupungille, vikailmoituksen
  fr: signalement citoyen, signaler un problème, signalement
  ga: tuairisc ar fhadhb
  hr: prijava komunalnog problema, prijava kvara, prijaviti kvar, prijava rupe
  hu: hibabejelentés, lakossági bejelentés, kátyúbejelentés, hibát bejelenteni
  it: segnalazione, segnalazioni cittadini, segnalare un guasto, ?segnalare, buche da segnalare
  lt: pranešimas apie problemą, pranešti apie problemą
  lv: ziņojums par problēmu, ziņot par problēmu, ziņot pašvaldībai
  mt: rapport ta' ħsara, irrapporta
  nl: melding openbare ruimte, ?meldingen, meldpunt
  pl: zgłoszenie usterki, zgłoszenia mieszkańców, zgłosić usterkę, zgłoszenie awarii, zgłoszenie dziury, zgłoszenia usterek
  pt: ?ocorrências, participação de ocorrência, comunicar avaria, reportar problema
  ro: sesizare, sesizări, raportează o problemă, sesizare primărie
  sk: podnet občana, hlásenie porúch, nahlásiť poruchu, podnety
  sl: prijava napake, pobuda občana, prijaviti napako, javi napako
  sv: felanmälan, anmäla fel, rapportera fel
  see: municipality, citizen participation, complaint, light failure, pothole, citizen suggestions
  see cs: závady
  see hr: komunalni redar
  see hu: járókelő
  see lt: Tvarkau miestą
  see nl: losse stoeptegel
  see sk: odkaz pre starostu
  see sv: synpunkter

transparency:
  bg: прозрачност, прозрачен, прозрачни
  cs: transparentnost, transparentní
  da: gennemsigtighed, åbenhed, transparens
  de: Transparenz, ?transparent
  el: διαφάνεια
  en: transparency
  es: transparencia, portal de transparencia
  et: läbipaistvus
  fi: läpinäkyvyys, julkisuus, avoimuus, läpinäkyvyyden, julkisuuden
  fr: transparence
  ga: trédhearcacht
  hr: transparentnost, transparentno
  hu: átláthatóság, átlátható
  it: trasparenza, amministrazione trasparente
  lt: skaidrumas
  lv: pārredzamība, atklātība, caurspīdīgums
  mt: trasparenza
  nl: transparantie, ?transparant
  pl: przejrzystość, jawność
  pt: transparência, transparente
  ro: transparență, transparență decizională
  sk: transparentnosť, transparentný
  sl: transparentnost, pregledno
  sv: öppenhet, insyn, öppenhet och insyn, transparens
  see: open data, public administration, open government, freedom of information, freedom of information request, transparency portal
  see el: Διαύγεια
  see fr: CADA, document administratif

open government:
  bg: открито управление
  cs: otevřená vláda
  da: åben forvaltning
  de: Open Government
  el: ανοικτή διακυβέρνηση
  en: open government
  es: gobierno abierto
  et: avatud valitsemine, avatud valitsemise
  fi: avoin hallinto
  fr: gouvernement ouvert
  ga: rialtas oscailte
  hr: otvorena vlast
  hu: nyílt kormányzat
  it: governo aperto
  lt: atvira vyriausybė
  lv: atvērtā pārvaldība
  mt: gvern miftuħ
  nl: open overheid
  pl: otwarty rząd
  pt: governo aberto
  ro: guvernare deschisă
  sk: otvorené vládnutie
  sl: odprta vlada
  sv: öppen förvaltning
  see: transparency, freedom of information, freedom of information request

freedom of information:
  bg: достъп до информация, ЗДОИ
  cs: svobodný přístup k informacím, zákon o svobodném přístupu k informacím
  da: aktindsigt, offentlighedsloven, søge aktindsigt
  de: Informationsfreiheit, IFG, Informationsfreiheitsgesetz
  el: πρόσβαση στα δημόσια έγγραφα
  en: freedom of information, information request
  es: acceso a la información, información pública
  et: teabenõue, teabenõude, teabenõuded, avaliku teabe seadus
  fi: julkisuusperiaate, julkisuuslaki, julkisuuslain
  fr: accès aux documents administratifs
  ga: saoráil faisnéise, FOI
  hr: pristup informacijama, pravo na informacije, zakon o pravu na pristup informacijama
  hu: közérdekű adat, közérdekű adatok, közadatkérés
  it: accesso civico, accesso agli atti, FOIA
  lt: teisė gauti informaciją, teisės gauti informaciją įstatymas
  lv: informācijas atklātība, informācijas atklātības likums
  mt: libertà ta' informazzjoni
  nl: wet open overheid, WOO, Woo-verzoek, openbaarheid van bestuur
  pl: informacja publiczna, dostęp do informacji
  pt: acesso à informação, acesso a documentos administrativos
  ro: informații de interes public, Legea 544
  sk: slobodný prístup k informáciám, infozákon
  sl: dostop do informacij, informacije javnega značaja, IJZ, zakon o dostopu do informacij javnega značaja
  sv: offentlighetsprincipen, begära ut handling
  see: transparency, open data law, open government, freedom of information request
  broader: transparency

open data:
  general: true
  bg: отворени данни, open data, публични данни
  cs: otevřená data, open data, veřejná data
  da: åbne data, offentlige data, open data, opendata, frie data
  de: offene Daten, Open Data, freie Daten, OpenData, öffentliche Daten, offene Behördendaten
  el: ανοικτά δεδομένα, ανοιχτά δεδομένα, ανοιχτά στοιχεία, open data
  en: open data, open government data, public data, opendata, government data
  es: datos abiertos, open data, opendata, datos públicos
  et: avaandmed, avatud andmed, open data
  fi: avoin data, avoimet tiedot, open data, avoimet aineistot
  fr: données ouvertes, données publiques, open data, opendata, données en accès
  ga: sonraí oscailte, open data
  hr: otvoreni podaci, open data, javni podaci, otvorenih podataka
  hu: nyílt adat, nyílt adatok, open data, közadatok, közadat
  it: dati aperti, open data, dati pubblici, opendata, dati liberi
  lt: atviri duomenys, atvirieji duomenys, atverti duomenys, open data
  lv: atvērtie dati, open data, atvērto datu kopas
  mt: data miftuħa, open data
  nl: open data, open overheidsdata, opendata, open gegevens
  pl: otwarte dane, open data, dane otwarte, dane publiczne
  pt: dados abertos, ?dados públicos, open data
  ro: date deschise, open data, date publice
  sk: otvorené údaje, otvorené dáta, open data, verejné dáta
  sl: odprti podatki, open data, javni podatki
  sv: öppna data, öppen data, open data
  see: dataset, transparency
  see el: data.gov.gr
  see fr: data.gouv.fr
  see ga: data.gov.ie
  see lt: data.gov.lt
  see lv: data.gov.lv
  see pt: dados.gov
  see ro: data.gov.ro

police:
  bg: полиция, полицай, полицейски, полицаи
  cs: policie, policista, policejní, policajt
  da: politi, betjent
  de: Polizei, Polizist
  el: αστυνομία, αστυνομικός
  en: police, policeman, police officer, cops
  es: policía
  et: politsei, politseinik, PPA
  fi: poliisi, poliisit, poliisilaitos, poliisilaitoksen
  fr: police, policier
  ga: garda síochána, póilíní, Gardaí, garda
  hr: policija, policajac, policijski, policajci
  hu: rendőrség, rendőr
  it: polizia, poliziotto
  lt: policija, policininkas
  lv: policija, policists
  mt: pulizija, pulizott
  nl: politie, politieagent, ?agent
  pl: policja, policyjny, policjant, policjanci
  pt: polícia, PSP
  ro: poliție, polițist
  sk: polícia, policajný, policajti, polícií
  sl: policija, policist, policijski
  sv: polis
  see: crime, police station, municipal police, gendarmerie, civil protection, crime report, police officer
  see bg: МВР
  see da: 114
  see de: 110
  see hr: MUP
  see hu: feljelentés
  see it: carabiniere
  see lt: ePolicija
  see pt: GNR
  see ro: polițiști locali
  see sv: 114 14

police station:
  bg: полицейско управление, участък
  cs: policejní stanice
  da: politistation
  de: Polizeirevier, Polizeiwache, Polizeistation, Polizeidienststelle, Polizeiinspektion, Polizeiposten
  el: αστυνομικό τμήμα
  en: police station
  es: comisaría
  et: politseijaoskond, politseijaoskonnad
  fi: poliisiasema
  fr: commissariat, poste de police
  ga: stáisiún gardaí
  hr: policijska postaja
  hu: rendőrkapitányság
  it: questura, commissariato, stazione di polizia, caserma dei carabinieri
  lt: policijos komisariatas
  lv: policijas iecirknis
  mt: għassa tal-pulizija, għases
  nl: politiebureau, politiekantoor, politiepost, politiekantoren
  pl: komisariat, komenda, posterunek policji, komenda policji, komisariaty
  pt: esquadra
  ro: secție de poliție
  sk: policajná stanica
  sl: policijska postaja
  sv: polisstation
  see: police, crime report, municipal police, gendarmerie
  broader: police

crime:
  bg: престъпност, престъпление, престъпления, криминален, криминални
  cs: kriminalita, trestná činnost, zločin, trestný čin, kriminální
  da: kriminalitet, forbrydelse, anmeldte forbrydelser, kriminel, lovovertrædelse
  de: Kriminalität, Straftat, Verbrechen, Kriminalstatistik, kriminell
  el: εγκληματικότητα, έγκλημα, εγκληματικός
  en: crime, criminality, criminal offence, offence
  es: criminalidad, delito, delincuencia, crimen, crímenes
  et: kuritegevus, kuritegu, kuriteod
  fi: rikollisuus, rikos, rikokset, rikollinen, rikostilastot, rikollisuuden, rikollisen
  fr: criminalité, délinquance, crime, délit, délits, infraction pénale
  ga: coireacht, coir, coiriúlacht, coireanna, coireachta
  hr: kriminalitet, kazneno djelo, zločin, kriminal, kriminalni
  hu: bűnözés, bűncselekmény, bűnügyi statisztika
  it: criminalità, reato, delitto, crimine, delinquenza
  lt: nusikalstamumas, nusikaltimas
  lv: noziedzība, noziegums, noziedzīgs nodarījums
  mt: kriminalità, reat, delitt, kriminali
  nl: criminaliteit, misdaad, misdrijf, crimineel, misdrijven, misdaadcijfers
  pl: przestępczość, przestępstwo, kryminalny, zbrodnia
  pt: criminalidade, crime, delito, delinquência
  ro: criminalitate, infracțiune, infracționalitate, crimă, delict
  sk: kriminalita, trestný čin, zločin, kriminálny
  sl: kriminaliteta, kaznivo dejanje, kriminal, kriminalni, zločin
  sv: brottslighet, brott, kriminalitet, brottsstatistik, kriminell
  see: police, offender, criminal offences, crime rate, reported crime

fire brigade:
  bg: пожарна, пожарникар, огнеборци, пожарна команда
  cs: hasiči, hasičský záchranný sbor, hasičský, požárníci, HZS
  da: brandvæsen, brandmand, brandvæsenet, brandfolk, redningsberedskab
  de: Feuerwehr, Feuerwehrmann
  el: πυροσβεστική, πυροσβεστικό σώμα, πυροσβέστης, πυροσβεστική υπηρεσία
  en: fire brigade, fire service, firefighter, fire department, firemen
  es: bomberos
  et: päästeamet, tuletõrje, päästja, tuletõrjuja, päästeameti
  fi: palokunta, pelastuslaitos, palomies, pelastustoimi
  fr: pompiers, sapeurs-pompiers, SDIS
  ga: briogáid dóiteáin, comhraiceoirí dóiteáin
  hr: vatrogasci, vatrogasna postrojba, vatrogasac, vatrogasni
  hu: tűzoltóság, tűzoltó
  it: vigili del fuoco, pompieri, pompiere
  lt: ugniagesiai, priešgaisrinė gelbėjimo tarnyba, gaisrininkai, PAGD
  lv: ugunsdzēsēji, ugunsdzēsības un glābšanas dienests, VUGD
  mt: tifi tan-nar, pumpiera
  nl: brandweer, brandweerman
  pl: straż pożarna, strażak, strażacy, PSP, strażacki
  pt: bombeiros
  ro: pompieri, ISU
  sk: hasiči, hasičský zbor, hasičský, požiarnici, HaZZ
  sl: gasilci, gasilska brigada, gasilec, gasilski
  sv: brandkår, brandman, räddningstjänst
  see: fire station, civil protection, volunteer fire brigade, fire protection, police, fire engine, firefighter
  broader: emergency services
  see de: 112
  see it: 115
  see mt: CPD

fire station:
  bg: пожарна станция
  cs: požární stanice
  da: brandstation
  de: Feuerwache, Feuerwehrhaus, Feuerwehrwache, Feuerwehrgerätehaus, Feuerwehrhäuser, Feuerwehrstandort
  el: πυροσβεστικός σταθμός
  en: fire station
  es: parque de bomberos, estación de bomberos
  et: päästekomando
  fi: paloasema
  fr: caserne de pompiers, caserne, centre de secours
  ga: stáisiún dóiteáin
  hr: vatrogasni dom
  hu: tűzoltólaktanya
  it: caserma dei vigili del fuoco, caserma dei pompieri, caserma vigili del fuoco
  lt: gaisrinė
  lv: ugunsdzēsēju depo
  mt: stazzjon tat-tifi tan-nar
  nl: brandweerkazerne, brandweerpost
  pl: remiza, remiza strażacka, strażnica
  pt: quartel de bombeiros, quartéis de bombeiros
  ro: stație de pompieri
  sk: hasičská stanica
  sl: gasilski dom
  sv: brandstation
  see: fire brigade, volunteer fire brigade, fire engine
  broader: fire brigade

civil protection:
  bg: гражданска защита, защита при бедствия, цивилна защита
  cs: civilní ochrana, ochrana obyvatelstva
  da: civilbeskyttelse, beredskabsstyrelsen, ?beredskab, civilforsvar
  de: Katastrophenschutz, Zivilschutz, Bevölkerungsschutz
  el: πολιτική προστασία
  en: civil protection, civil defence
  es: protección civil, emergencias y protección, protección ciudadana
  et: elanikkonnakaitse
  fi: väestönsuojelu, ?varautuminen, varautua, ?varautumisen
  fr: protection civile, sécurité civile, secours civils
  ga: cosaint shibhialta
  hr: civilna zaštita
  hu: polgári védelem, katasztrófavédelem, katasztrófavédelmi
  it: protezione civile, protezione civile regionale
  lt: civilinė sauga
  lv: civilā aizsardzība
  mt: protezzjoni ċivili
  nl: civiele bescherming, rampenbestrijding
  pl: obrona cywilna, ochrona ludności
  pt: proteção civil, emergências e proteção, ANEPC, defesa civil
  ro: protecție civilă, IGSU
  sk: civilná ochrana
  sl: civilna zaščita
  sv: civilförsvar, krisberedskap, civilt försvar
  see: fire brigade, police, emergency shelter, crisis management, air-raid shelter, emergency plan
  see bg: кризисен щаб
  see da: totalforsvar
  see de: THW
  see el: 112
  see es: UME
  see et: kaitseliit, kaitseliidu
  see fi: poikkeusolot
  see fr: réserve civile, risques majeurs
  see hr: stožer civilne zaštite
  see hu: veszélyhelyzet, veszélyhelyzetek
  see lv: krīze
  see nl: veiligheidsregio
  see ro: situații de urgență
  see sl: krizni štab
  see sv: MSB, totalförsvar, krisberedskapsveckan

crisis management:
  bg: управление на кризи
  cs: krizové řízení
  da: krisestyring
  de: Krisenmanagement
  el: διαχείριση κρίσεων
  en: crisis management, emergency management
  es: gestión de emergencias
  et: kriisireguleerimine, kriisireguleerimise
  fi: kriisijohtaminen
  fr: gestion de crise
  ga: bainistiú éigeandálaí
  hr: krizno upravljanje
  hu: válságkezelés
  it: gestione delle emergenze
  lt: krizių valdymas
  lv: krīzes vadība
  mt: ġestjoni tal-kriżijiet
  nl: crisisbeheersing
  pl: zarządzanie kryzysowe
  pt: gestão de emergências
  ro: gestionarea crizelor
  sk: krízové riadenie
  sl: krizno upravljanje
  sv: krishantering
  see: civil protection, air-raid shelter

armed forces:
  bg: въоръжени сили, армия, войска, военен, военни
  cs: ozbrojené síly, armáda, vojsko, vojenský
  da: forsvaret, væbnede styrker, militær, hæren
  de: Bundeswehr, Streitkräfte, Militär, Armee, Bundesheer
  el: ένοπλες δυνάμεις, στρατός, στρατιωτικός
  en: armed forces, military, army, troops
  es: fuerzas armadas, ejército, militar, militares
  et: kaitsevägi, sõjavägi
  fi: puolustusvoimat, armeija
  fr: forces armées, armée, militaire, armées
  ga: fórsaí armtha, óglaigh na héireann, ?arm, arm na hÉireann
  hr: oružane snage, vojska, vojni, HV
  hu: honvédség, hadsereg, katonaság
  it: forze armate, esercito, militare, militari, esercito italiano
  lt: ginkluotosios pajėgos, kariuomenė, armija
  lv: bruņotie spēki, armija, NBS
  mt: forzi armati, armata, AFM
  nl: defensie, leger, krijgsmacht, militair
  pl: siły zbrojne, wojsko, armia
  pt: forças armadas, exército, militar, ?tropas, forças militares
  ro: forțe armate, armată, militar
  sk: ozbrojené sily, armáda, vojsko, vojenský
  sl: oborožene sile, slovenska vojska, vojska, vojaški
  sv: försvarsmakten, militär, armé
  see: government, conscription, soldier, national defence, navy
  see fi: varusmies
  see lt: karo tarnyba, šauktiniai
  see lv: Zemessardze
  see nl: landmacht

national defence:
  bg: отбрана
  cs: ?obrana, obrana státu
  da: nationalt forsvar
  de: Verteidigung
  el: άμυνα
  en: ?defence, national defence
  es: defensa, defensa nacional
  et: riigikaitse
  fi: maanpuolustus
  fr: défense nationale
  ga: cosaint náisiúnta
  hr: ?obrana
  hu: honvédelem, honvédelmi
  it: ?difesa
  lt: krašto apsauga
  lv: ?aizsardzība
  mt: difiża
  nl: landsverdediging
  pl: obronność, obrona narodowa
  pt: defesa nacional
  ro: apărare, apărare națională
  sk: obrana štátu, obrana
  sl: ?obramba
  sv: ?försvar
  see: armed forces, soldier, conscription, navy

embassy:
  bg: посолство
  cs: velvyslanectví, ambasáda
  da: ambassade
  de: Botschaft, Auslandsvertretung
  el: πρεσβεία
  en: embassy
  es: embajada
  et: saatkond, välisesindus, saatkonnad
  fi: suurlähetystö, lähetystö
  fr: ambassade
  ga: ambasáid, ambasáidí
  hr: veleposlanstvo, ambasada
  hu: nagykövetség, követség
  it: ambasciata
  lt: ambasada
  lv: vēstniecība
  mt: ambaxxata
  nl: ambassade, ambassades
  pl: ambasada
  pt: embaixada
  ro: ambasadă
  sk: veľvyslanectvo, ambasáda
  sl: veleposlaništvo, ambasada
  sv: ambassad, ambassader
  see: foreign affairs, government, consulate, diplomacy
  see bg: посланик, посланици
  see cs: velvyslanec, velvyslanci
  see da: ambassadør
  see el: πρέσβης
  see et: suursaadik
  see fi: suurlähettiläs, suurlähettilään
  see ga: ambasadóir, ambasadóirí, ambasadóra
  see hr: veleposlanik
  see hu: nagykövet
  see mt: ambaxxatur
  see nl: ambassadeur
  see pl: ambasador
  see ro: ambasador
  see sk: veľvyslanec
  see sl: veleposlanik

consulate:
  bg: консулство, консулски, консул
  cs: konzulát, konzuláty
  da: konsulat
  de: Konsulat
  el: προξενείο
  en: consulate, consular
  es: consulado, consular
  et: konsulaat, konsul, konsulaadi
  fi: konsulaatti
  fr: consulat, consulaire
  ga: consalacht
  hr: konzulat, konzul, konzularni
  hu: konzulátus, konzul
  it: consolato, consolare
  lt: konsulatas, konsulas
  lv: konsulāts, konsuls
  mt: konsolat, konslu
  nl: consulaat, consulaten
  pl: konsulat, konsul, konsularny
  pt: consulado
  ro: consulat, consular
  sk: konzulát, konzul
  sl: konzulat, konzul, konzularni
  sv: konsulat, konsulaten
  see: embassy, diplomacy

diplomacy:
  bg: дипломация, дипломатически
  cs: diplomacie, diplomatický
  da: diplomati
  de: Diplomatie
  el: διπλωματία
  en: diplomacy, diplomatic relations
  es: diplomacia, diplomático
  et: diplomaatia
  fi: diplomatia
  fr: diplomatie
  ga: taidhleoireacht
  hr: diplomacija, diplomatski
  hu: diplomácia, diplomáciák
  it: diplomazia, diplomatico
  lt: diplomatija, diplomatinis
  lv: diplomātija
  mt: diplomazija
  nl: diplomatie
  pl: dyplomacja, dyplomata, dyplomaci
  pt: diplomacia, diplomático
  ro: diplomație
  sk: diplomacia, diplomacií, diplomatický
  sl: diplomacija, diplomatski
  sv: diplomati
  see: embassy, foreign affairs, consulate, foreign ministry
  broader: foreign affairs

foreign affairs:
  bg: външна политика, външни работи, международни отношения
  cs: zahraniční politika, mezinárodní vztahy
  da: udenrigspolitik, internationale forbindelser
  de: Außenpolitik, internationale Beziehungen, auswärtige Angelegenheiten
  el: εξωτερική πολιτική, διεθνείς σχέσεις, διεθνείς υποθέσεις
  en: foreign affairs, foreign policy, international relations
  es: asuntos exteriores, política exterior, relaciones internacionales
  et: välispoliitika, rahvusvahelised suhted
  fi: ulkopolitiikka, kansainväliset suhteet
  fr: affaires étrangères, politique étrangère, relations internationales
  ga: gnóthaí eachtracha, caidreamh idirnáisiúnta
  hr: vanjski poslovi, vanjska politika, međunarodni odnosi
  hu: külügy, külpolitika, nemzetközi kapcsolatok, külpolitikai
  it: affari esteri, politica estera, relazioni internazionali
  lt: užsienio reikalai, užsienio politika, tarptautiniai santykiai
  lv: ārlietas, ārpolitika, starptautiskās attiecības
  mt: affarijiet barranin, politika barranija, relazzjonijiet internazzjonali
  nl: buitenlandse zaken, buitenlands beleid, internationale betrekkingen
  pl: sprawy zagraniczne, polityka zagraniczna, stosunki międzynarodowe
  pt: negócios estrangeiros, política externa, relações internacionais
  ro: afaceri externe, politică externă, relații internaționale
  sk: zahraničné veci, zahraničná politika, medzinárodné vzťahy
  sl: zunanje zadeve, zunanja politika, mednarodni odnosi
  sv: utrikespolitik, utrikesfrågor, internationella relationer
  see: embassy, development aid, diplomacy, foreign ministry
  see pl: zagraniczny

foreign ministry:
  bg: МВнР
  cs: ministerstvo zahraničí
  da: udenrigsministeriet
  de: Außenministerium
  el: υπουργείο εξωτερικών
  en: foreign ministry
  es: ministerio de asuntos exteriores
  et: välisministeerium
  fi: ulkoministeriö
  fr: ministère des affaires étrangères
  ga: Roinn Gnóthaí Eachtracha
  hr: MVEP
  hu: külügyminisztérium
  it: Farnesina, ministero degli esteri
  lt: URM
  lv: ārlietu ministrija
  mt: ministeru tal-affarijiet barranin
  nl: ministerie van buitenlandse zaken
  pl: MSZ
  pt: ministério dos negócios estrangeiros
  ro: MAE
  sk: ministerstvo zahraničia
  sl: MZZ
  sv: utrikesdepartementet
  see: foreign affairs, diplomacy
  broader: ministry

development aid:
  bg: помощ за развитие
  cs: rozvojová pomoc, rozvojová spolupráce
  da: udviklingsbistand, udviklingshjælp, u-landsbistand
  de: Entwicklungshilfe, Entwicklungszusammenarbeit
  el: αναπτυξιακή βοήθεια
  en: development aid, development cooperation, foreign aid, international aid
  es: ayuda al desarrollo, cooperación al desarrollo, cooperación internacional
  et: arenguabi, arengukoostöö
  fi: kehitysapu, kehitysyhteistyö, kehitysavun
  fr: aide au développement, coopération au développement, coopération internationale
  ga: cúnamh forbartha
  hr: razvojna pomoć, razvojna suradnja
  hu: fejlesztési segély, fejlesztési együttműködés
  it: aiuti allo sviluppo, cooperazione allo sviluppo, cooperazione internazionale
  lt: parama vystymuisi, vystomasis bendradarbiavimas
  lv: attīstības palīdzība, attīstības sadarbība
  mt: għajnuna għall-iżvilupp
  nl: ontwikkelingshulp, ontwikkelingssamenwerking
  pl: pomoc rozwojowa, współpraca rozwojowa
  pt: ajuda ao desenvolvimento, cooperação para o desenvolvimento, cooperação internacional
  ro: ajutor pentru dezvoltare, cooperare pentru dezvoltare, cooperare internațională
  sk: rozvojová pomoc, rozvojová spolupráca
  sl: razvojna pomoč, razvojno sodelovanje
  sv: utvecklingsbistånd, bistånd, u-hjälp, biståndsprojekt
  see: foreign affairs, humanitarian aid
  see da: Danida
  see es: AECID
  see fr: AFD
  see sv: Sida

humanitarian aid:
  bg: хуманитарна помощ
  cs: humanitární pomoc
  da: nødhjælp, humanitær bistand
  de: humanitäre Hilfe
  el: ανθρωπιστική βοήθεια, ανθρωπιστική ενίσχυση
  en: humanitarian aid, humanitarian
  es: ayuda humanitaria, humanitario
  et: humanitaarabi
  fi: humanitaarinen apu
  fr: aide humanitaire, humanitaire
  ga: cabhair dhaonnúil
  hr: humanitarna pomoć
  hu: humanitárius segély
  it: aiuti umanitari
  lt: humanitarinė pagalba
  lv: humānā palīdzība
  mt: għajnuna umanitarja
  nl: humanitaire hulp, noodhulp
  pl: pomoc humanitarna
  pt: ajuda humanitária, humanitário
  ro: ajutor umanitar, umanitar, ajutoare umanitare
  sk: humanitárna pomoc
  sl: humanitarna pomoč
  sv: humanitärt bistånd
  see: development aid

European Union:
  bg: Европейски съюз, ЕС
  cs: Evropská unie, EU, unijní
  da: Den Europæiske Union, EU
  de: Europäische Union, EU
  el: Ευρωπαϊκή Ένωση, ΕΕ
  en: European Union, EU
  es: Unión Europea, UE
  et: Euroopa Liit, EL, Euroopa Liidu, euroliit, euroliidu
  fi: Euroopan unioni, EU, unioni
  fr: Union européenne, UE
  ga: an tAontas Eorpach, Aontas Eorpach, AE
  hr: Europska unija, EU
  hu: Európai Unió, EU, unió, EU-s
  it: Unione europea, UE
  lt: Europos Sąjunga, ES
  lv: Eiropas Savienība, ES
  mt: Unjoni Ewropea, UE
  nl: Europese Unie, EU
  pl: Unia Europejska, UE, Unia
  pt: União Europeia, UE
  ro: Uniunea Europeană, UE
  sk: Európska únia, EÚ
  sl: Evropska unija, EU
  sv: Europeiska unionen, EU, unionen
  see: foreign affairs, government, European Parliament, European Commission
  see en: European Council
  see es: Consejo Europeo
  see fr: conseil européen
  see it: Consiglio europeo
  see lt: Briuselio institucijos
  see pt: Conselho Europeu
  see ro: Consiliul European

European Commission:
  bg: Европейска комисия
  cs: Evropská komise
  da: Europa-Kommissionen, EU-Kommissionen
  de: Europäische Kommission, EU-Kommission
  el: Ευρωπαϊκή Επιτροπή, Κομισιόν
  en: European Commission, EU Commission
  es: Comisión Europea
  et: Euroopa Komisjon
  fi: Euroopan komissio, EU-komissio
  fr: Commission européenne
  ga: an Coimisiún Eorpach
  hr: Europska komisija
  hu: Európai Bizottság
  it: Commissione europea
  lt: Europos Komisija
  lv: Eiropas Komisija
  mt: Kummissjoni Ewropea
  nl: Europese Commissie
  pl: Komisja Europejska
  pt: Comissão Europeia
  ro: Comisia Europeană
  sk: Európska komisia
  sl: Evropska komisija
  sv: Europeiska kommissionen, EU-kommissionen
  see: European Union, European Parliament

civil servant:
  bg: държавен служител, публичен служител, чиновник, държавни служители, служител на общината, чиновници
  cs: úředník, státní zaměstnanec, úředníci
  da: offentligt ansat, tjenestemand, embedsmand, embedsmænd, tjenestemænd
  de: Beamter, öffentlicher Dienst, Beamte, Beamtin
  el: δημόσιος υπάλληλος, δημόσιο προσωπικό
  en: civil servant, public employee, civil service, public sector job, government job
  es: funcionario, empleado público, función pública, funcionarios de carrera
  et: ametnik, avalik teenistus, riigiametnik
  fi: virkamies, viranhaltija, virkamiehet, valtion työntekijä, kunnan työntekijä, virkamiehen
  fr: fonctionnaire, agent public, fonction publique, agent territorial
  ga: státseirbhíseach, státseirbhís, státseirbhísigh, státseirbhíse, státseirbhísí
  hr: državni službenik, javni službenik, državni službenici, službenik, činovnik, službenici, činovnici
  hu: köztisztviselő, közalkalmazott, közszolga, kormánytisztviselő
  it: dipendente pubblico, funzionario, pubblico impiego, ?statali
  lt: valstybės tarnautojas, valstybės tarnyba, tarnautojai, valdininkas
  lv: ierēdnis, civildienests, valsts darbinieks
  mt: impjegat pubbliku, servizz ċivili, ħaddiema pubbliċi, impjegati pubbliċi, ħaddiem tal-gvern
  nl: ambtenaar, rijksdienst, overheidspersoneel
  pl: urzędnik, służba cywilna, urzędnicy, urzędniczka, urzędniczek
  pt: funcionário público, função pública, emprego público
  ro: funcționar public, bugetar, posturi la stat
  sk: štátny zamestnanec, úradník, štátna služba, úradníčka, úradníci, štátnych služieb, úradníčok
  sl: javni uslužbenec, uradnik, javni uslužbenci, uradnica
  sv: tjänsteman, statstjänsteman, offentliganställd, myndighetsanställd
  see: public administration, employment, civil service exam, staff
  see da: sagsbehandler
  see el: ΑΣΕΠ
  see hu: ügyintéző
  see pt: BEP
  see sv: handläggare

organisation chart:
  bg: организационна структура, органиграма
  cs: organizační struktura, organigram
  da: organisationsdiagram, organisationsplan
  de: Organigramm, Organisationsplan
  el: οργανόγραμμα
  en: organisation chart, organisational structure
  es: organigrama, estructura organizativa
  et: organisatsiooni struktuur
  fi: organisaatiokaavio, organisaatiorakenne, organisaatiorakenteen
  fr: organigramme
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
  see: public administration, directory of authorities, organisational unit

lobbying:
  bg: лобизъм, лобистка дейност, лобист, лоби
  cs: lobbing, lobbista, lobby
  da: lobbyisme, lobbyist
  de: Lobbyismus, Interessenvertretung
  el: λόμπι, ομάδα συμφερόντων
  en: lobbying, interest group, lobbyist
  es: lobby, grupos de interés
  et: lobitöö, ?huvirühm
  fi: lobbaus, edunvalvonta, lobbauksen
  fr: lobbying, représentants d'intérêts, groupe d'intérêt
  ga: brústocaireacht
  hr: lobiranje, interesna skupina, lobist
  hu: lobbizás, érdekképviselet, érdekképviseletek
  it: lobbying, gruppi di interesse, lobby, lobbista
  lt: lobizmas, lobistinė veikla
  lv: lobēšana, interešu pārstāvība
  mt: lobbying, grupp ta' interess
  nl: lobby, belangenvertegenwoordiging
  pl: lobbing, grupa interesu, lobbysta, lobbyści
  pt: lóbi, grupos de interesse, lobby, lobbying, lobista
  ro: lobby, grup de interese, lobbyist, lobiști
  sk: lobing, záujmová skupina, lobista
  sl: lobiranje, interesna skupina, lobist
  sv: lobbying, intresseorganisation
  see: transparency, parliament, lobby register
  see it: portatori di interessi

lobby register:
  bg: регистър на лобистите
  cs: registr lobbistů
  da: lobbyregister
  de: Lobbyregister
  el: μητρώο διαφάνειας
  en: lobby register
  es: registro de lobbies
  et: lobiregister
  fi: avoimuusrekisteri
  fr: registre des lobbyistes
  ga: clár brústocaireachta
  hr: registar lobista
  hu: lobbiregiszter
  it: registro dei lobbisti
  lt: lobistų registras
  lv: interešu pārstāvības reģistrs
  mt: reġistru tal-lobbying
  nl: lobbyregister
  pl: rejestr lobbystów
  pt: registo de lóbis
  ro: registrul de lobby
  sk: register lobistov
  sl: register lobistov
  sv: lobbyregister
  see: lobbying

street cleaning:
  bg: почистване на улиците, метене на улици, миене на улици
  cs: čištění ulic, úklid ulic, blokové čištění, zametání ulic
  da: gaderengøring, renholdelse, fejning af gader, gadefejning
  de: Straßenreinigung, Stadtreinigung, Kehrplan
  el: οδοκαθαρισμός, καθαριότητα δρόμων, καθαριότητα, σκούπισμα δρόμων, καθαριότητα δήμου
  en: street cleaning, street sweeping, road sweeper, street sweeper
  es: limpieza viaria, limpieza de calles, barrendero, barrer calles
  et: tänavapuhastus, tänavate koristus, tänavapesu
  fi: katujen puhdistus, katusiivous, hiekanpoisto, katujen pesu, kadun puhdistus, katusiivouksen
  fr: nettoyage des rues, propreté urbaine, nettoiement, balayage, propreté
  ga: glanadh sráideanna
  hr: čišćenje ulica, čistoća, pometanje ulica
  hu: utcatakarítás, köztisztaság
  it: pulizia strade, spazzamento strade, lavaggio strade, netturbino
  lt: gatvių valymas
  lv: ielu tīrīšana, ielu uzkopšana
  mt: tindif tat-toroq
  nl: straatreiniging, straatvegen, straten vegen, stadsreiniging
  pl: sprzątanie ulic, oczyszczanie miasta, zamiatanie ulic
  pt: limpeza urbana, limpeza de ruas, varredura, varrer ruas
  ro: curățenie stradală, curățenie pe stradă, măturat stradal, măturător
  sk: čistenie ulíc, upratovanie ulíc, zametanie ulíc
  sl: čiščenje ulic, javna snaga, pometanje ulic
  sv: gatusopning, gaturenhållning, gatustädning, sandupptagning, sopa gator, sopning
  see: municipality, street sweeper
  see en: dirty street
  see es: calle sucia
  see fr: rue sale
  see it: strade sporche
  see lt: gatvių priežiūra
  see pt: rua suja
  see ro: salubrizare, stradă murdară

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
  fr: toilettes publiques, sanitaires publics, sanisette, WC, toilettes
  ga: leithreas poiblí, leithreas, leithris, WC
  hr: javni WC, javni zahod, WC, zahod, toalet, javni toalet
  hu: nyilvános illemhely, nyilvános vécé, WC, vécé, nyilvános wc, mosdó, illemhely
  it: bagno pubblico, bagni pubblici, servizi igienici, toilette, WC, ?bagno
  lt: viešasis tualetas, tualetas, WC
  lv: publiskā tualete, tualete, WC, tualešu
  mt: latrina pubblika, tojlit, latrini pubbliċi, toilet, kamra tal-banju pubblika
  nl: openbaar toilet, toilet, wc
  pl: toaleta publiczna, toaleta, szalet, WC, ubikacja, kibel
  pt: casa de banho pública, sanitários públicos, WC, banheiro público, casa de banho, sanitários
  ro: toaletă publică, toaletă, WC, veceu
  sk: verejné toalety, verejné WC, toaleta, záchod, WC, verejných toaliet, toaliet
  sl: javno stranišče, javne sanitarije, WC, stranišče, toaleta, sanitarije
  sv: offentlig toalett, toalett, WC, dass
  see: public space, urinal, baby changing table

drinking fountain:
  bg: чешма, питейна чешма
  cs: pítko, pítek
  da: drikkevandspost, vandpost, drikkefontæne
  de: Trinkbrunnen, Trinkwasserbrunnen, Trinkwasserstelle
  el: ?βρύση, κρήνη
  en: drinking fountain, water fountain
  es: fuente de agua potable, fuente pública, fuentes de agua, fuente para beber, bebedero
  et: joogiveekraan, joogivee kraan
  fi: juomavesipiste, vesipiste
  fr: fontaine à boire, point d'eau potable, point d'eau, fontaine à eau
  ga: fuarán uisce
  hr: javna česma, slavina u gradu, česma
  hu: ivókút, ivókutak, közkút, közkutak
  it: fontanella, casa dell'acqua, vedovelle, nasoni
  lt: geriamojo vandens kolonėlė
  lv: dzeramā ūdens krāns
  mt: funtana tal-ilma
  nl: drinkwaterfontein, watertappunt, drinkfontein, waterpunt, drinkwaterplek, drinkwaterplekken, drinkwaterpunt, drinkwatertappunt, waterfonteintje
  pl: zdrój uliczny, poidełko, pitnik, poidełek
  pt: bebedouro, fontanário, chafariz, fonte pública
  ro: cișmea, fântână publică, apă de băut în parc
  sk: pitná fontánka, pitných fontánok
  sl: pitnik
  sv: dricksvattenfontän, dricksvattenpost, vattenpost
  see: public space, fountain
  see hr: zdenci
  see de: Wasserflasche auffüllen
  see en: refill water bottle
  see es: rellenar botella

fountain:
  bg: фонтан
  cs: kašna, fontána, kašen
  da: springvand
  de: Springbrunnen, ?Brunnen, Zierbrunnen
  el: σιντριβάνι, συντριβάνι
  en: fountain
  es: fuente ornamental, ?fuentes
  et: purskkaev
  fi: suihkulähde, suihkulähteet
  fr: fontaine
  ga: scairdeán uisce
  hr: fontana
  hu: szökőkút, szökőkutak
  it: fontana
  lt: fontanas
  lv: strūklaka
  mt: funtana
  nl: fontein, sierfontein
  pl: fontanna
  pt: ?fonte
  ro: fântână arteziană
  sk: fontána
  sl: vodnjak, fontana
  sv: fontän
  see: drinking fountain

cemetery:
  bg: гробище, гробищен парк, гробища
  cs: hřbitov, pohřebiště
  da: kirkegård
  de: Friedhof
  el: κοιμητήριο, νεκροταφείο
  en: cemetery, graveyard, burial ground
  es: cementerio, camposanto
  et: kalmistu, surnuaed, surnuaiad
  fi: hautausmaa
  fr: cimetière
  ga: reilig, reiligí
  hr: groblje
  hu: temető
  it: cimitero, camposanto
  lt: kapinės
  lv: kapsēta, kapi
  mt: ċimiterju
  nl: begraafplaats, kerkhof, begraafplaatsen
  pl: cmentarz, nekropolia
  pt: cemitério
  ro: cimitir, cimitire
  sk: cintorín, pohrebisko
  sl: pokopališče
  sv: kyrkogård, begravningsplats
  see: burial, burial plot, undertaker, cremation, death, municipality, funeral, crematorium
  see bg: траурен
  see fi: siunaustilaisuus

burial:
  bg: погребение
  cs: pohřeb
  da: begravelse, bisættelse
  de: Bestattung, Beerdigung
  el: ταφή, κηδεία
  en: burial, funeral
  es: entierro, funeral
  et: matus, matused
  fi: hautaus, hautajaiset, hautauksen
  fr: obsèques, inhumation, enterrement
  ga: adhlacadh, sochraid, sochraidí
  hr: pokop, sprovod, pogreb, sahrana
  hu: temetés, temetkezés
  it: sepoltura, funerale
  lt: laidotuvės
  lv: bēres, apbedīšana
  mt: dfin, funeral, difna
  nl: uitvaart, begrafenis
  pl: pogrzeb
  pt: funeral, enterro
  ro: înmormântare, înmormântări
  sk: pohreb
  sl: pogreb
  sv: begravning
  see: cemetery, undertaker, crematorium, burial plot, funeral, cremation

undertaker:
  bg: погребална агенция
  cs: pohřební služba, pohřebních služeb
  da: bedemand
  de: Bestatter, Bestattungsunternehmen
  el: γραφείο τελετών
  en: undertaker, funeral director
  es: funeraria
  et: matusebüroo
  fi: hautaustoimisto
  fr: pompes funèbres
  ga: adhlacóir
  hr: pogrebne usluge
  hu: temetkezési vállalkozás
  it: pompe funebri, onoranze funebri
  lt: laidojimo namai, laidojimo paslaugos
  lv: apbedīšanas birojs
  mt: direttur tal-funerali
  nl: uitvaartondernemer
  pl: zakład pogrzebowy
  pt: agência funerária, funerária
  ro: pompe funebre, servicii funerare
  sk: pohrebná služba, pohrebných služieb
  sl: pogrebna služba
  sv: begravningsbyrå
  see: cemetery, funeral, burial, crematorium, burial plot, cremation

burial plot:
  bg: гроб
  cs: hrob
  da: gravsted, ?grav
  de: ?Grab, Grabstelle
  el: τάφος
  en: ?grave, burial plot
  es: sepultura
  et: haud
  fi: hauta, haudat
  fr: tombe
  ga: uaigh
  hr: grob
  hu: sírhely, ?sír
  it: tomba
  lt: kapas
  lv: kapavieta
  mt: qabar, oqbra
  nl: ?graf
  pl: ?grób
  pt: sepultura
  ro: loc de veci
  sk: hrob
  sl: ?grob, grobovi
  sv: gravplats, ?grav
  see: cemetery, burial, undertaker, crematorium, funeral, cremation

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
  ga: coinne, coinne a dhéanamh, coinní, coinne a chur in áirithe, coinní ar líne
  hr: naručivanje termina, zakazivanje termina, naručiti se, termin, rezervirati termin
  hu: időpontfoglalás, időpont, időpontot foglalni, online időpont, időpontok
  it: appuntamento, prenotazione appuntamento, prenotare appuntamento, prenota appuntamento, prenotazione appuntamenti
  lt: išankstinė registracija, registracija vizitui, vizitas, susitikimo laikas, vizito rezervavimas
  lv: pieraksts, pierakstīties, vizīte, vizīšu, vizītes pieteikšana
  mt: appuntament, appuntament onlajn
  nl: afspraak, afspraak maken, online afspraak, afspraak gemeente
  pl: umawianie wizyt, rezerwacja wizyty, umówić wizytę, wizyta, rezerwacja terminu
  pt: marcação, agendamento, ?marcar, ?marcações, marcar atendimento
  ro: programare online, programări, programări online, fac programare
  sk: objednanie termínu, rezervácia termínu, objednať sa, objednanie na úrad
  sl: naročanje, rezervacija termina, naročiti se, termin, rezervirati termin, naročanje na termin
  sv: tidsbokning, boka tid, boka möte, tidsbeställning
  see: citizen service office, booking system
  see pl: kolejka online
  see sv: drop-in

public space:
  bg: обществено пространство
  cs: veřejné prostranství, veřejný prostor, prostranství
  da: byrum, offentligt rum
  de: öffentlicher Raum
  el: δημόσιος χώρος, κοινόχρηστος χώρος
  en: public space, public realm
  es: espacio público, vía pública, vías públicas
  et: avalik ruum, avalikud kohad
  fi: julkinen tila, yleiset alueet
  fr: espace public, voie publique, domaine public, voirie publique
  ga: spás poiblí
  hr: javni prostor, javna površina
  hu: közterület, köztér, közterületek
  it: spazio pubblico, suolo pubblico, luogo pubblico
  lt: viešoji erdvė
  lv: publiskā ārtelpa, publiskā telpa
  mt: spazju pubbliku
  nl: openbare ruimte
  pl: przestrzeń publiczna
  pt: espaço público, via pública, domínio público municipal
  ro: spațiu public, domeniu public, spații publice
  sk: verejné priestranstvo, verejný priestor
  sl: javni prostor, javna površina
  sv: offentlig plats, allmän plats, allmänna platser
  see: urban planning, street furniture, public square, street occupation permit, public road

public square:
  bg: площад
  cs: náměstí
  da: torv, plads i byen
  de: öffentlicher Platz, Stadtplatz, Stadtplätze, ?Platz, ?Plätze
  el: πλατεία
  en: ?square, plaza, public square, town square
  es: plaza, plaza pública
  et: väljak
  fi: aukio
  fr: place publique
  ga: cearnóg, cearnóga, cearnóige
  hr: ?trg
  hu: ?tér
  it: ?piazza, piazze
  lt: aikštė, aikščių
  lv: ?laukums
  mt: pjazza, pjazez
  nl: ?plein, pleinen
  pl: plac miejski, rynek miasta, ?plac
  pt: praça, ?largo
  ro: piață publică, piețe publice, scuar
  sk: námestie
  sl: ?trg
  sv: torg, torgyta
  see: public space
  broader: public space

street furniture:
  bg: градско обзавеждане
  cs: městský mobiliář
  da: byinventar, gadeinventar
  de: Stadtmobiliar, Straßenmobiliar, Stadtmöbel
  el: αστικός εξοπλισμός
  en: street furniture
  es: mobiliario urbano
  et: linnamööbel, tänavamööbel, linnamööbli, tänavamööbli
  fi: katukalusteet
  fr: mobilier urbain
  ga: troscán sráide
  hr: urbana oprema
  hu: utcabútor
  it: arredo urbano
  lt: mažoji architektūra
  lv: pilsētas labiekārtojums
  mt: għamara tat-triq
  nl: straatmeubilair
  pl: mała architektura
  pt: mobiliário urbano
  ro: mobilier urban, mobilier stradal
  sk: mestský mobiliár
  sl: urbana oprema
  sv: gatumöbler
  see: public space, bench, bus shelter

bench:
  bg: пейка
  cs: lavička, laviček
  da: bænk, siddebænk, parkbænk
  de: Sitzbank, Parkbank, Sitzbänke, Parkbänke, ?Bänke, Ruhebank
  el: παγκάκι
  en: bench, public bench, benches
  es: banco público, bancos de calle, bancos públicos, ?bancos, bancos para sentarse, bancos de la calle
  et: ?pink, pingid
  fi: ?penkki, puistonpenkki, ?penkin, puistonpenkin
  fr: banc public, banc, bancs
  ga: binse sráide
  hr: ?klupa, klupa u parku
  hu: ?pad, utcai pad
  it: panchina, panchine
  lt: suoliukas
  lv: soliņš
  mt: bank tal-ġnien
  nl: bankje, bankjes, zitbank, zitmeubilair, ?banken, rustbank, straatbank, parkbank, parkbanken
  pl: ławka, ławek, ławki, ławeczki
  pt: banco de jardim
  ro: bancă stradală, bancă în parc, ?bănci
  sk: lavička, lavičky v parku, lavičiek
  sl: ?klop, klopi v parku, klopca
  sv: parkbänk, sittbänk
  see: street furniture, bus shelter, picnic table
  broader: street furniture

public building:
  bg: обществена сграда, публична сграда
  cs: veřejná budova
  da: offentlig bygning
  de: öffentliches Gebäude, Behördengebäude, Amtsgebäude
  el: δημόσιο κτίριο, δημόσια κτίρια, δημοτικά κτίρια
  en: public building, municipal facility, government building
  es: edificio público, equipamiento público, edificios municipales, dependencias municipales
  et: avalik hoone
  fi: julkinen rakennus
  fr: bâtiment public, équipement public
  ga: foirgneamh poiblí
  hr: javna zgrada
  hu: középület, középületek
  it: edificio pubblico, edifici pubblici
  lt: viešasis pastatas
  lv: sabiedriska ēka, publiska ēka
  mt: bini pubbliku
  nl: openbaar gebouw, overheidsgebouw
  pl: budynek publiczny, budynek użyteczności publicznej, urzędowe budynki
  pt: edifício público, equipamento coletivo, equipamentos municipais, edifícios municipais
  ro: clădire publică, clădiri publice, sedii publice
  sk: verejná budova
  sl: javna stavba, javna zgradba
  sv: offentlig byggnad, offentliga lokaler
  see: building, municipality, public property, municipal property
  broader: building

public property:
  bg: държавна собственост
  cs: obecní majetek, státní majetek
  da: kommunale ejendomme
  de: kommunale Liegenschaften
  el: δημόσια ακίνητη περιουσία
  en: public property
  es: patrimonio municipal
  et: riigivara, munitsipaalvara
  fi: kunnan kiinteistöt
  fr: patrimoine immobilier public
  ga: maoin phoiblí
  hr: državna imovina
  hu: önkormányzati vagyon, állami vagyon
  it: patrimonio immobiliare pubblico
  lt: valstybės turtas, savivaldybės turtas
  lv: pašvaldības īpašums
  mt: proprjetà pubblika
  nl: gemeentelijk vastgoed
  pl: mienie komunalne
  pt: património municipal
  ro: patrimoniu public
  sk: majetok mesta, majetok štátu
  sl: občinsko premoženje
  sv: kommunala fastigheter
  see: public building, municipal property

public enterprise:
  bg: държавно предприятие, общинско предприятие
  cs: státní podnik, městská firma
  da: offentlig virksomhed, statsejet selskab
  de: öffentliches Unternehmen, kommunales Unternehmen
  el: δημόσια επιχείρηση, ΔΕΚΟ, δημοτική επιχείρηση, δημόσιες επιχειρήσεις
  en: public enterprise, state-owned enterprise, municipal company, state-owned company, municipal enterprise, public company
  es: empresa pública, empresa municipal, sociedad municipal
  et: riigiettevõte, munitsipaalettevõte
  fi: valtionyhtiö, kunnallinen liikelaitos, julkinen yritys
  fr: entreprise publique, régie municipale, société d'économie mixte, régie
  ga: fiontar poiblí, comhlacht stáit
  hr: javno poduzeće, državno poduzeće, komunalno poduzeće
  hu: állami vállalat, önkormányzati cég, közszolgáltató
  it: impresa pubblica, società partecipata, azienda municipalizzata, società pubblica, società in house, partecipate
  lt: valstybės įmonė, savivaldybės įmonė, valstybės valdomos įmonės
  lv: valsts uzņēmums, pašvaldības uzņēmums
  mt: intrapriża pubblika, kumpanija tal-istat
  nl: overheidsbedrijf, staatsbedrijf, gemeentebedrijf, overheidsbedrijven, staatsbedrijven, gemeentebedrijven
  pl: przedsiębiorstwo państwowe, spółka komunalna, spółka skarbu państwa, spółek komunalnych
  pt: empresa pública, empresa municipal, empresas municipais
  ro: întreprindere publică, regie autonomă, companie de stat, întreprinderi de stat
  sk: štátny podnik, mestský podnik
  sl: javno podjetje, državno podjetje
  sv: offentligt företag, statligt bolag, kommunalt bolag
  see: public administration, municipal company, public shareholdings
  see cs: příspěvková organizace
  see lv: kapitālsabiedrība

border control:
  bg: граничен контрол
  cs: hraniční kontrola
  da: grænsekontrol
  de: Grenzkontrolle
  el: συνοριακός έλεγχος
  en: border control, border checks, passport control
  es: control fronterizo, control de pasaportes
  et: piirikontroll
  fi: rajavalvonta, rajatarkastus, rajatarkastuksen
  fr: contrôle aux frontières, frontière contrôle
  ga: rialú teorann
  hr: granična kontrola
  hu: határellenőrzés, útlevél-ellenőrzés
  it: controllo delle frontiere
  lt: sienos kontrolė
  lv: robežkontrole
  mt: kontroll fil-fruntieri
  nl: grenscontrole
  pl: kontrola graniczna, kontrola na granicy
  pt: controlo de fronteiras
  ro: control la frontieră
  sk: hraničná kontrola
  sl: mejna kontrola
  sv: gränskontroll
  see: migration, visa, border crossing, Schengen, national border, customs office
  see bg: граничен, гранични
  see fr: douanier frontière
  see hr: granica s BiH, carinik, carinici
  see it: dogana frontiera
  see pt: SEF
  see ro: vamă frontieră
  see sl: meja s Hrvaško, carinik

border crossing:
  bg: гранично преминаване, граничен пункт, КПП
  cs: hraniční přechod
  da: grænseovergang
  de: Grenzübergang, Grenzübergänge
  el: συνοριακή διέλευση
  en: border crossing
  es: paso fronterizo
  et: piiripunkt
  fi: rajanylitys, rajanylityksen
  fr: poste frontière, poste-frontière
  ga: trasnú teorann
  hr: granični prijelaz
  hu: határátkelő
  it: valico di frontiera
  lt: pasienio kontrolės punktas
  lv: robežšķērsošana, robežpunkts
  mt: qsim tal-fruntiera
  nl: grensovergang
  pl: przejście graniczne
  pt: posto fronteiriço
  ro: punct de trecere a frontierei, punct de frontieră, puncte de trecere
  sk: hraničný priechod
  sl: mejni prehod
  sv: gränsövergång
  see: border control, national border, Schengen

Schengen:
  bg: Шенген
  cs: Schengen
  da: Schengen
  de: Schengen
  el: Σένγκεν
  en: Schengen
  es: Schengen
  et: Schengen
  fi: Schengen
  fr: Schengen
  ga: Schengen
  hr: Schengen
  hu: Schengen
  it: Schengen
  lt: Šengenas
  lv: Šengena
  mt: Schengen
  nl: Schengen
  pl: Schengen
  pt: Schengen
  ro: Schengen
  sk: Schengen
  sl: Schengen
  sv: Schengen
  see: border control, border crossing, national border

visa:
  bg: виза, визов
  cs: vízum
  da: visum, visa
  de: Visum, ?Visa
  el: βίζα, θεώρηση
  en: visa
  es: visado
  et: viisa
  fi: viisumi
  fr: visa
  ga: víosa, víosaí
  hr: viza
  hu: vízum, vízumok
  it: visto d'ingresso, ?visti
  lt: viza
  lv: vīza
  mt: viża
  nl: visum, visa
  pl: wiza
  pt: ?visto
  ro: viză
  sk: vízum, víza
  sl: vizum, vize
  sv: visum, ?visa, inresetillstånd
  see: migration, border control, work permit, residence permit, permanent residence, temporary residence
  see cs: pobyt cizinců, trvalý pobyt
  see de: Einreise
  see el: golden visa
  see es: residencia legal
  see hr: boravak stranaca
  see hu: tartózkodás
  see it: visto turistico
  see mt: single permit
  see pt: visto de residência, AIMA
  see ro: viză turistică
  see sk: pobyt cudzincov

residence permit:
  bg: разрешение за пребиваване
  cs: povolení k pobytu
  da: opholdstilladelse
  de: Aufenthaltstitel, Aufenthaltserlaubnis, Aufenthaltsgenehmigung
  el: άδεια διαμονής, άδεια παραμονής
  en: residence permit, residence card
  es: permiso de residencia
  et: elamisluba, elamisloa
  fi: oleskelulupa, oleskeluluvat
  fr: titre de séjour, carte de séjour, permis de séjour
  ga: cead cónaithe
  hr: dozvola boravka
  hu: tartózkodási engedély
  it: permesso di soggiorno, carta di soggiorno
  lt: leidimas gyventi, leidimas laikinai gyventi
  lv: uzturēšanās atļauja, termiņuzturēšanās atļauja
  mt: permess ta' residenza
  nl: verblijfsvergunning, verblijfstitel
  pl: zezwolenie na pobyt, karta pobytu
  pt: autorização de residência, título de residência, autorizações de residência
  ro: permis de ședere, permise de ședere
  sk: povolenie na pobyt
  sl: dovoljenje za prebivanje
  sv: uppehållstillstånd
  see: visa, permanent residence, work permit

refugee:
  bg: бежанец, бежанци
  cs: uprchlík, azylant, uprchlíci
  da: flygtning
  de: Flüchtling, Geflüchtete
  el: πρόσφυγας
  en: refugee, displaced persons
  es: refugiado
  et: pagulane, pagulus, põgenik, pagulased
  fi: pakolainen, pakolaiset
  fr: réfugié
  ga: dídeanaí, dídeanaithe
  hr: izbjeglica, azilant
  hu: menekült, menekültek
  it: rifugiato, profugo
  lt: pabėgėlis
  lv: bēglis
  mt: refuġjat, refuġjati
  nl: vluchteling
  pl: uchodźca, azylant, azylanci
  pt: refugiado
  ro: refugiat
  sk: utečenec, utečenci, azylant
  sl: begunec, begunci
  sv: flykting
  see: migration, integration of immigrants, refugee shelter, asylum, asylum seeker, asylum application
  see fr: migrant
  see ro: migranți
  see sv: flyktingmottagning

asylum:
  bg: убежище
  cs: azyl, azylový
  da: asyl
  de: Asyl, Asylantrag
  el: άσυλο, άσυλο προσφύγων
  en: asylum
  es: asilo, protección internacional
  et: asüül
  fi: turvapaikka
  fr: asile, demande d'asile
  ga: tearmann, cosaint idirnáisiúnta
  hr: azil
  hu: menedékjog, menedékkérelem
  it: asilo politico, ?asilo
  lt: prieglobstis, prieglobsčio
  lv: patvērums
  mt: ażil, protezzjoni internazzjonali
  nl: asiel, asielaanvraag
  pl: azyl
  pt: asilo, proteção internacional
  ro: azil, protecție internațională
  sk: azyl, azylový
  sl: azil, azilni
  sv: asyl, asylansökan
  see: refugee, asylum seeker, refugee shelter, asylum application

asylum seeker:
  bg: търсещ убежище
  cs: žadatel o azyl
  da: asylansøger
  de: Asylbewerber, Asylsuchende, Asylwerber
  el: αιτών άσυλο, αιτούντες άσυλο
  en: asylum seeker
  es: solicitante de asilo
  et: varjupaigataotleja
  fi: turvapaikanhakija
  fr: demandeur d'asile
  ga: iarrthóir tearmainn, iarrthóirí tearmainn
  hr: tražitelj azila
  hu: menedékkérő
  it: richiedente asilo, richiedenti asilo
  lt: prieglobsčio prašytojas
  lv: patvēruma meklētājs
  mt: persuna li tfittex ażil
  nl: asielzoeker
  pl: osoba ubiegająca się o azyl, osoby ubiegające się o azyl
  pt: requerente de asilo
  ro: solicitant de azil
  sk: žiadateľ o azyl
  sl: prosilec za azil
  sv: asylsökande
  see: asylum, refugee, migration, asylum application, refugee shelter, unaccompanied minor
  broader: refugee

integration of immigrants:
  bg: интеграция на мигранти, интеграция на чужденци
  cs: integrace cizinců
  da: integration af indvandrere, integrationsindsats
  de: Integration von Zugewanderten
  el: ένταξη μεταναστών, ένταξη προσφύγων
  en: integration of immigrants, integration of migrants, help for immigrants, migrant support
  es: integración de inmigrantes, inclusión de inmigrantes
  et: lõimumine, sisserändajate lõimumine, kohanemine, lõimumise, kohanemise
  fi: kotoutuminen, kotouttaminen, kotoutua, kotoutumisen, kotouttamisen
  fr: intégration des immigrés, intégration des étrangers
  ga: lánpháirtiú imirceach
  hr: integracija stranaca, integracija migranata
  hu: bevándorlók integrációja, migránsok beilleszkedése
  it: integrazione degli immigrati, integrazione degli stranieri
  lt: imigrantų integracija, užsieniečių integracija
  lv: imigrantu integrācija, sabiedrības integrācija
  mt: integrazzjoni tal-migranti
  nl: inburgering, integratie van migranten
  pl: integracja cudzoziemców, integracja migrantów
  pt: integração de imigrantes, integração de migrantes, apoio a migrantes, apoio a imigrantes
  ro: integrarea migranților, integrarea străinilor, integrare imigranți
  sk: integrácia cudzincov, integrácia migrantov
  sl: vključevanje priseljencev, integracija tujcev
  sv: integration av nyanlända, etablering av nyanlända
  see: migration, refugee, integration course, social inclusion
  see de: Migrationsberatung
  see en: newcomers
  see es: arraigo social, arraigo
  see fr: étranger en France, OFII
  see it: corsi per stranieri, mediazione culturale
  see nl: inburgeringsexamen
  see pt: aulas para imigrantes
  see ro: cursuri pentru refugiați

integration course:
  bg: интеграционен курс
  cs: integrační kurz
  da: integrationskursus
  de: Integrationskurs, Integrationskurse
  el: μαθήματα ένταξης
  en: integration course
  es: cursos de integración
  et: kohanemisprogramm
  fi: kotoutumiskoulutus
  fr: cours d'intégration
  ga: cúrsa lánpháirtíochta
  hr: integracijski tečaj
  hu: integrációs tanfolyam
  it: corso di integrazione
  lt: integracijos kursai
  lv: integrācijas kursi
  mt: kors ta' integrazzjoni
  nl: inburgeringscursus
  pl: kursy integracyjne
  pt: curso de integração
  ro: curs de integrare
  sk: integračný kurz
  sl: integracijski tečaj
  sv: samhällsorientering
  see: integration of immigrants
  broader: course

education:
  bg: образование, обучение, образователен, преподаване, образователни
  cs: vzdělávání, vzdělání, školství, výuka, vzdělávací, učit se
  da: uddannelse, undervisning, læring, skolegang, undervise
  de: Bildung, Bildungswesen, Unterricht, ?lernen
  el: εκπαίδευση, παιδεία, εκπαιδευτικός, εκπαιδευτικά, μόρφωση
  en: education, teaching, educational, ?learning
  es: educación, enseñanza, educativo, pedagógico, docencia
  et: haridus, õpe, õpetamine, hariduslik, õppimine, õppe
  fi: koulutus, opetus, kasvatus, opettaa, koulutukset, oppiminen, opiskelu
  fr: éducation, enseignement, éducatif, éducation nationale
  ga: oideachas, teagasc, oideachais
  hr: obrazovanje, obrazovni, odgoj, nastava, edukacija, školovanje, učenje
  hu: oktatás, köznevelés, oktatási, tanítás, ?tanulás, tanítani, tanulni
  it: istruzione, educazione, insegnamento, scolarizzazione
  lt: švietimas, ugdymas, ?mokymas, mokslas mokykloje, edukacija
  lv: izglītība, mācības, mācīties, mācīšana
  mt: edukazzjoni, tagħlim, edukattiv, studju
  nl: onderwijs, educatie, ?les, lesgeven, ?leren
  pl: edukacja, oświata, kształcenie, nauczanie, edukacyjny, ?nauka w szkole, uczyć
  pt: educação, ensino, educativo, educacional, pedagógico, educações
  ro: educație, învățământ, educațional, educativ, învățare
  sk: vzdelávanie, vzdelanie, školstvo, výučba, vzdelávací, učiť sa
  sl: izobraževanje, šolstvo, vzgoja, učenje, izobraževalni, poučevanje, šolanje
  sv: utbildning, undervisning, undervisa, lära
  see: school, university, vocational training, pedagogy
  see de: Bildungseinrichtungen

school:
  bg: училище, училищен, училища, учебно заведение, училищни
  cs: škola, školní, školský
  da: skole, folkeskole, skoleliste
  de: Schule, schulisch, Schulstandort, Schulverzeichnis, Schulsuche
  el: σχολείο, σχολικός, σχολική μονάδα
  en: school, schools, schools near me
  es: escuela, colegio, centro educativo, escolar, centros escolares, cole
  et: kool, koolid, haridusasutused, haridusasutus
  fi: koulu, oppilaitos, peruskoulu, oppilaitokset
  fr: école, établissement scolaire, scolaire, scolarité
  ga: scoil, scoileanna, scoile
  hr: škola, školski
  hu: iskola, iskolai, iskolakereső
  it: scuola, scolastico, istituto scolastico
  lt: mokykla, mokyklos
  lv: skola, izglītības iestāde, izglītības iestāžu
  mt: skola, skejjel
  nl: school, scholen, scholenlijst, schooltje
  pl: szkoła, szkolny, placówka oświatowa, placówek oświatowych
  pt: escola, escolar, estabelecimento de ensino, colégio
  ro: școală, școlar, unitate de învățământ, școli
  sk: škola, školský
  sl: šola, šolski
  sv: skola, skolor, skolenhet, skolan, skolregister
  see: education, primary school, secondary school, private school, charter school, pupil, school site, school catchment area
  see ga: Gaelscoil, Gaelscoileanna

primary school:
  bg: основно училище, начално училище, начален курс, основни училища, ОУ
  cs: základní škola, první stupeň, základka, ZŠ, základek
  da: grundskole, indskoling, mellemtrin
  de: Grundschule, Volksschule, Primarschule
  el: δημοτικό σχολείο, πρωτοβάθμια εκπαίδευση, δημοτικό
  en: primary school, elementary school, primary education, primary pupils
  es: escuela primaria, educación primaria, CEIP, colegios de primaria, ?primaria
  et: põhikool, algkool, põhikoolid, algkooli
  fi: alakoulu, ala-aste
  fr: école primaire, école élémentaire, ?primaire
  ga: bunscoil, bunoideachas, bunscoileanna, bunscoile, bunoideachais
  hr: osnovna škola, osnovnoškolski
  hu: általános iskola, alsó tagozat, elemi iskola
  it: scuola primaria, scuola elementare, elementari, scuole elementari
  lt: pradinė mokykla, pradinis ugdymas
  lv: pamatskola, sākumskola
  mt: skola primarja, edukazzjoni primarja, primarja
  nl: basisschool, basisonderwijs, lagere school, lager onderwijs, basisscholen, lagere scholen
  pl: szkoła podstawowa, podstawówka, podstawówek
  pt: escola primária, escola básica, ensino básico, 1.º ciclo, ?primária, ensino fundamental
  ro: școală primară, învățământ primar, școli primare
  sk: základná škola, ZŠ, základka
  sl: osnovna šola, osnovnošolski
  sv: grundskola, lågstadium, mellanstadium, lågstadieskola
  see: school, kindergarten, middle school, school catchment area
  broader: school
  see et: algklass
  see hr: osnovnoškolac
  see lt: progimnazija, pradinukas
  see ro: clasa pregătitoare

secondary school:
  bg: гимназия, средно училище, СУ, средни училища
  cs: střední škola, SŠ
  da: gymnasium, ungdomsuddannelse, gymnasier
  de: weiterführende Schule, Oberschule, Sekundarschule
  el: γυμνάσιο, λύκειο, δευτεροβάθμια εκπαίδευση, γυμνάσια
  en: secondary school, high school, secondary education
  es: instituto de secundaria, educación secundaria, bachillerato, ?instituto, ESO, IES, ?secundaria, institutos de secundaria, insti
  et: gümnaasium, keskkool, keskkoolid
  fi: lukio, yläkoulu, toisen asteen koulutus, yläaste, toinen aste
  fr: collège, lycée, enseignement secondaire
  ga: meánscoil, iar-bhunscoil, meánoideachas, meánscoileanna, iarbhunscoileanna
  hr: srednja škola, srednjoškolski
  hu: középiskola
  it: scuola secondaria, scuola media, liceo, scuola superiore, ?superiori
  lt: gimnazija, vidurinė mokykla, vidurinis ugdymas
  lv: vidusskola, ģimnāzija
  mt: skola sekondarja, edukazzjoni sekondarja, sekondarja
  nl: middelbare school, voortgezet onderwijs, secundair onderwijs, middelbaar onderwijs, secundaire school, secundaire scholen, middelbare scholen
  pl: szkoła średnia, liceum, szkoła ponadpodstawowa, licea, szkoły średnie
  pt: escola secundária, ensino secundário, liceu, ?secundário, ensino médio, liceus
  ro: liceu, colegiu național, învățământ secundar, licee, colegii naționale, liceal
  sk: stredná škola, SŠ
  sl: srednja šola, srednješolski
  sv: gymnasieskola, gymnasium, högstadium, gymnasiet, gymnasier
  see: school, vocational training, grammar school, middle school, upper secondary
  broader: school
  see da: HF, STX
  see de: Realschule, Hauptschule
  see el: ΕΠΑΛ
  see fr: collégien, lycéen
  see ga: pobalscoil, gaelcholáiste
  see hu: technikum, technikumok
  see nl: havo, vmbo
  see sv: gymnasieprogram

pupil:
  bg: ученик, ученици, ученичка
  cs: žák, žáci, školák, žákyně, školáci
  da: elev, skoleelev, skolebørn, elevtal
  de: Schüler, Schülerzahlen, Schülerinnen, Schülerin, Schulkinder
  el: μαθητής, μαθητές
  en: pupil, schoolchild, schoolchildren, school students
  es: alumno, alumnado, escolares, número de alumnos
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
  see: school, student, school starters, school enrolment
  see en: school enrolment

teacher:
  bg: учител, преподавател, учителка, даскал
  cs: učitel, pedagog, učitelka, kantor, učitelek
  da: lærer, underviser
  de: Lehrer, Lehrkraft, Lehrkräfte, Lehrerin, Lehrerinnen, Lehrerstellen
  el: δάσκαλος, καθηγητής
  en: teacher, teaching staff, schoolteacher
  es: profesor, docente, profesorado, maestro
  et: õpetaja, pedagoog
  fi: opettaja, ope
  fr: enseignant, professeur, instituteur, enseignants, prof, institutrice
  ga: múinteoir, múinteoirí, oide, múinteora
  hr: učitelj, nastavnik, ?profesor, nastavnici, učiteljica
  hu: tanár, pedagógus, tanító, tanárnő
  it: insegnante, docente, professore, insegnanti, maestra
  lt: mokytojas, pedagogas
  lv: skolotājs, pedagogs, pasniedzējs
  mt: għalliem, għalliema, edukatur
  nl: leraar, docent, leerkracht, juf, onderwijzer, lerares
  pl: nauczyciel, pedagog, nauczycielka, pedagodzy, nauczycielek
  pt: professor, docente
  ro: ?profesor, cadru didactic, învățător, cadre didactice, profesoară
  sk: učiteľ, pedagóg, učiteľka, učiteliek
  sl: učitelj, profesor, učiteljica, profesorica
  sv: lärare, pedagogisk personal, fröken, lärarinna
  see: school, pupil, teacher shortage, teacher training, academic staff
  see da: pædagog
  see fi: oven
  see ga: léachtóir, léachtóirí, léachtóra
  see lt: dėstytojas
  see mt: lecturer
  see pt: colocação de professores
  see ro: titularizare

vocational training:
  bg: професионално образование, професионално обучение
  cs: odborné vzdělávání
  da: erhvervsuddannelse, EUD
  de: Berufsausbildung, Ausbildung
  el: επαγγελματική κατάρτιση, επαγγελματική εκπαίδευση, κατάρτιση
  en: vocational training, vocational education, VET programme
  es: formación profesional, FP, ciclos formativos, módulos de FP, grado medio
  et: kutseharidus, kutseõpe, kutseõppe
  fi: ammatillinen koulutus
  fr: formation professionnelle
  ga: gairmoideachas, gairmoiliúint, gairmoideachais
  hr: strukovno obrazovanje
  hu: szakképzés
  it: formazione professionale, istruzione professionale, corso professionale
  lt: profesinis mokymas, amato mokymas
  lv: profesionālā izglītība
  mt: taħriġ vokazzjonali, edukazzjoni vokazzjonali
  nl: beroepsonderwijs, beroepsopleiding, mbo, vakopleiding
  pl: kształcenie zawodowe
  pt: formação profissional, ensino profissional, cursos profissionais, curso profissional
  ro: formare profesională, învățământ profesional, curs de calificare, cursuri de calificare
  sk: odborné vzdelávanie, odborná príprava
  sl: poklicno izobraževanje
  sv: yrkesutbildning, yrkesprogram
  see: apprenticeship, vocational school, skills, adult education, education, apprentice, higher vocational education
  see fr: CAP
  see hu: OKJ
  see lt: PRC
  see mt: MCAST, snajja'
  see nl: roc
  see pl: praktyki zawodowe, technika, praktyki
  see pt: IEFP
  see sl: obvezna praksa
  broader: education

apprenticeship:
  bg: чиракуване, чирак
  cs: učňovské školství, učeň, učně
  da: lærlinge, læreplads, lærepladser
  de: ?Lehre, Azubi, Auszubildende, Lehrling
  el: μαθητεία
  en: apprenticeship, apprentice
  es: aprendizaje profesional, FP dual
  et: õpipoiss
  fi: oppisopimus, oppisopimuskoulutus
  fr: apprentissage, apprenti
  ga: printíseacht, printíseachtaí
  hr: naukovanje, naučnik, naučnici
  hu: tanulószerződés, duális képzés
  it: apprendistato, apprendista
  lt: pameistrystė
  lv: māceklība
  mt: apprendistat
  nl: leerlingwezen, leerwerkplek
  pl: nauka zawodu
  pt: aprendiz
  ro: ucenicie, ucenic
  sk: duálne vzdelávanie, učeň
  sl: vajeništvo, vajenec, vajenca
  sv: lärlingsutbildning, lärling
  see: vocational training, vocational school, apprentice, higher vocational education
  broader: vocational training

vocational school:
  bg: професионална гимназия, техникум
  cs: učiliště, učňák, SOU
  da: erhvervsskole
  de: Berufsschule, berufliche Schule, berufsbildende Schule, Berufskolleg
  el: επαγγελματικές σχολές, ΙΕΚ, ΣΑΕΚ
  en: vocational school, trade school
  es: centro de formación profesional
  et: kutsekool, kutsekoolid, kutseõppeasutus
  fi: ammattikoulu, amis, ammattioppilaitos, ammattiopisto
  fr: lycée professionnel, CFA
  ga: gairmscoil
  hr: strukovna škola, zanatska škola
  hu: szakiskola, szakközépiskola
  it: istituto professionale
  lt: profesinė mokykla
  lv: arodskola, tehnikums, profesionālās skolas, profesionālā vidusskola
  mt: skola vokazzjonali
  nl: vakschool, beroepsschool, beroepssecundair onderwijs
  pl: szkoła zawodowa, technikum, zawodówka, szkoła branżowa
  pt: escola profissional
  ro: școală profesională
  sk: učilište, SOU, učňovka
  sl: poklicna šola
  sv: yrkesskola
  see: vocational training, apprenticeship, apprentice, higher vocational education
  broader: school

adult education:
  bg: образование за възрастни, учене през целия живот, курсове за възрастни
  cs: vzdělávání dospělých, celoživotní učení, kurzy pro dospělé
  da: voksenuddannelse, efteruddannelse, livslang læring
  de: Erwachsenenbildung, Weiterbildung, lebenslanges Lernen
  el: εκπαίδευση ενηλίκων, δια βίου μάθηση
  en: adult education, lifelong learning, continuing education, evening classes, further education, continuous learning
  es: educación de adultos, formación continua, formación permanente, clases para adultos
  et: täiskasvanuharidus, täiendkoolitus, elukestev õpe, täiskasvanute koolitus, täienduskoolitus, täiendkoolitused, täienduskoolitused
  fi: aikuiskoulutus, elinikäinen oppiminen, täydennyskoulutus, jatkokoulutus
  fr: formation continue, formation des adultes, formation tout au long de la vie, cours du soir
  ga: oideachas aosach, foghlaim ar feadh an tsaoil, oideachas leanúnach, ranganna oíche
  hr: obrazovanje odraslih, cjeloživotno učenje, tečajevi za odrasle
  hu: felnőttképzés, felnőttoktatás, élethosszig tartó tanulás, továbbképzés
  it: educazione degli adulti, formazione continua, apprendimento permanente, corsi per adulti, corsi serali, aggiornamento professionale
  lt: suaugusiųjų švietimas, mokymasis visą gyvenimą, suaugusiųjų mokymas, kvalifikacijos kėlimas, kvalifikacijos tobulinimas
  lv: pieaugušo izglītība, mūžizglītība, tālākizglītība, pieaugušo kursi, kvalifikācijas celšana
  mt: edukazzjoni għall-adulti, tagħlim tul il-ħajja, korsijiet għall-adulti, lifelong learning
  nl: volwasseneneducatie, volwassenenonderwijs, levenslang leren, bijscholing
  pl: kształcenie dorosłych, kształcenie ustawiczne, edukacja dorosłych, kursy dla dorosłych
  pt: educação de adultos, formação contínua, aprendizagem ao longo da vida, cursos para adultos
  ro: educația adulților, formare continuă, educație permanentă, cursuri pentru adulți
  sk: vzdelávanie dospelých, celoživotné vzdelávanie, kurzy pre dospelých
  sl: izobraževanje odraslih, vseživljenjsko učenje, tečaji za odrasle
  sv: vuxenutbildning, fortbildning, livslångt lärande, komvux, vuxenstudier
  see: education, vocational training, retraining, adult education centre, evening school, university of the third age
  see es: formación para el empleo
  see fr: CPF
  see pt: Centro Qualifica, RVCC
  see ro: seral
  see sv: studieförbund
  broader: education

adult education centre:
  bg: център за обучение на възрастни
  cs: centrum vzdělávání dospělých
  da: aftenskole, VUC
  de: Volkshochschule, VHS, Volkshochschulkurse
  el: ΚΔΒΜ
  en: adult education centre
  es: escuela de adultos
  et: rahvaülikool
  fi: kansalaisopisto, kansanopisto, työväenopisto
  fr: université populaire
  ga: ionad oideachais aosaigh
  hr: pučko učilište
  hu: népfőiskola
  it: CPIA
  lt: suaugusiųjų mokymo centras
  lv: tautas augstskola
  mt: ċentru tal-edukazzjoni għall-adulti
  nl: volksuniversiteit, avondschool
  pl: uniwersytet ludowy
  pt: universidade popular
  ro: universitate populară
  sk: centrum vzdelávania dospelých
  sl: ljudska univerza
  sv: folkhögskola
  see: adult education, evening school, retraining, university of the third age
  broader: adult education

university:
  bg: университет, висше училище, висше образование, ВУЗ, висше
  cs: univerzita, vysoká škola, VŠ, vejška
  da: universitet, videregående uddannelse, universiteter, universitetsuddannelse
  de: Universität, Hochschule, Uni, Hochschulstatistik
  el: πανεπιστήμιο, ανώτατη εκπαίδευση, ΑΕΙ, πανεπιστήμια, τριτοβάθμια εκπαίδευση, πανεπιστημιακός
  en: university, higher education, uni, college
  es: universidad, educación superior, universitario
  et: ülikool, kõrgkool, kõrgharidus, ülikoolid
  fi: yliopisto, korkeakoulu
  fr: université, enseignement supérieur, universitaire, fac
  ga: ollscoil, ardoideachas, ollscoileanna, ollscoile, coláiste, coláistí
  hr: sveučilište, fakultet, visoko obrazovanje
  hu: egyetem, főiskola, felsőoktatás, egyetemek
  it: università, istruzione superiore, ateneo, universitario
  lt: universitetas, aukštoji mokykla, aukštasis mokslas
  lv: universitāte, augstskola, augstākā izglītība
  mt: università, edukazzjoni għolja, universitajiet
  nl: universiteit, hoger onderwijs
  pl: uniwersytet, uczelnia, szkoła wyższa, szkolnictwo wyższe, wyższa uczelnia, uczelnie wyższe
  pt: universidade, ensino superior, universitário, faculdade
  ro: universitate, învățământ superior, facultate, universitar, universitate de stat
  sk: univerzita, vysoká škola, VŠ, výška
  sl: univerza, fakulteta, visoko šolstvo
  sv: universitet, högskola, högre utbildning, lärosäte
  see: education, student, faculty, university of applied sciences, research, campus, technical university
  see da: højskole
  see el: ΤΕΙ
  see et: TalTech
  see fr: grande école
  see ga: DCU
  see lt: kolegija, VU, KTU
  see lv: koledža, RTU, LU
  see pl: akademia

student:
  bg: студент, студентски, студентка
  cs: student, studenti vysokých škol, studentka, vysokoškolák, studentek, vysokoškoláci
  da: studerende, universitetsstuderende, studenter
  de: Student, Studierende, Studentenzahl, Studentin, Studentinnen
  el: φοιτητής, φοιτητές, σπουδαστής, φοιτητικός
  en: student, students, university student, undergraduates
  es: estudiante, estudiantes universitarios, alumno universitario
  et: üliõpilane, tudeng, üliõpilased
  fi: opiskelija, opiskelijat, opiskelijamäärä, ylioppilas, ylioppilaan
  fr: étudiant, étudiants
  ga: mac léinn, mic léinn, mic léinn ollscoile, micléinn
  hr: student, studenti, studentica, studentski
  hu: egyetemi hallgató, hallgató, egyetemista
  it: studente, studenti universitari, studenti, studentessa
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
  see da: studiestart
  see fr: vie étudiante
  see it: studiare

degree programme:
  bg: специалност, следвам
  cs: studijní program, studijní obor, studium, obor studia, studovat
  da: studieretning, studier
  de: Studiengang, ?Studium, studieren, Studiengänge, Studienangebot
  el: πρόγραμμα σπουδών, σπουδές
  en: degree programme, study programme
  es: titulación, plan de estudios, carreras universitarias, ?carrera, oferta académica, oferta de estudios
  et: õppekava, kraadiõpe, erialad
  fi: tutkinto-ohjelma, opiskella, opintolinja
  fr: ?filière, cursus, études supérieures, formation diplômante, offre de formation
  ga: clár céime
  hr: studijski program, studij, studirati
  hu: ?szak
  it: corso di laurea, corsi di studio, offerta formativa
  lt: studijų programa, studijos
  lv: studiju programma, studijas
  mt: kors universitarju
  nl: opleiding, studierichting, ?studie, studieaanbod, onderwijsaanbod
  pl: kierunek studiów, studia, studiów, kierunki studiów, oferta studiów
  pt: curso superior, graduação, graduações
  ro: program de studii
  sk: študijný program, študijný odbor, štúdium, študovať, štúdia
  sl: študijski program, študij, študirati, bolonjski študij
  sv: utbildningsprogram, program på högskola, studera
  see: university, bachelor's degree, master's degree, academic degree, exam, doctorate, curriculum, course catalogue
  see ga: CAO
  see sl: diplomska

bachelor's degree:
  bg: бакалавър, бакалаври
  cs: bakalář
  da: bachelor, bacheloruddannelse
  de: Bachelor, Bachelorstudiengang, Bachelorstudium, Bachelorstudiengänge, Bachelorabschluss
  el: προπτυχιακό
  en: bachelor, bachelor's degree, undergraduate
  es: grado universitario, ?grado, estudios de grado, ?grados, titulaciones de grado
  et: bakalaureus
  fi: kandidaatti
  fr: licence universitaire
  ga: céim bhaitsiléara
  hr: preddiplomski studij
  hu: alapképzés, alapszak
  it: laurea triennale, lauree triennali, lauree di primo livello
  lt: bakalauras
  lv: bakalaurs
  mt: baċellerat
  nl: bacheloropleiding, bachelor
  pl: licencjat, studia licencjackie, studia pierwszego stopnia, studia I stopnia, licencjackie
  pt: licenciatura
  ro: licență universitară, licență facultate
  sk: bakalár
  sl: dodiplomski študij
  sv: kandidatprogram, kandidatexamen
  see: degree programme, bachelor's students, master's degree, academic degree, doctorate
  see es: egresados grado
  see it: laureati triennali
  broader: degree programme

master's degree:
  bg: магистър, магистратура, магистри
  cs: magistr
  da: kandidatuddannelse, kandidat, master
  de: Master, Masterstudiengang, Masterstudium, Masterstudiengänge, Masterabschluss
  el: μεταπτυχιακό, μάστερ
  en: master's degree, masters
  es: máster, másteres
  et: magistriõpe, magister
  fi: maisteri
  fr: master
  ga: máistreacht, máistreachta
  hr: diplomski, magisterij
  hu: mesterképzés, mesterszak
  it: ?master, laurea magistrale, lauree magistrali, laurea specialistica
  lt: magistrantūra, magistras
  lv: maģistrs, maģistrantūra
  mt: masters
  nl: masteropleiding, master
  pl: magister, studia magisterskie, studia drugiego stopnia, studia II stopnia, magistrowie, magisterskie, studiów magisterskich
  pt: mestrado
  ro: masterat
  sk: magister
  sl: magisterij
  sv: masterprogram
  see: degree programme, master's students, bachelor's degree, academic degree, doctorate, postgraduate course
  broader: degree programme

academic degree:
  bg: образователна степен
  cs: akademický titul
  da: akademisk grad
  de: Hochschulabschluss
  el: πτυχίο, πτυχία
  en: ?degree, ?degrees, academic degree
  es: título universitario
  et: akadeemiline kraad
  fi: tutkinto, tutkinnot
  fr: diplôme
  ga: céim ollscoile, céim, céimeanna
  hr: diploma
  hu: diploma
  it: laurea
  lt: kvalifikacinis laipsnis
  lv: akadēmiskais grāds
  mt: lawrja, degree
  nl: academische graad
  pl: dyplom
  pt: grau académico
  ro: diplomă
  sk: akademický titul
  sl: diploma
  sv: examen
  see: degree programme, bachelor's degree, master's degree, doctorate

exam:
  bg: изпит, тест в училище
  cs: zkouška, test ve škole, zkoušek
  da: eksamen, ?prøve, eksamener, terminsprøve
  de: ?Prüfung, Klausur
  el: εξετάσεις, εξέταση μαθητών
  en: exam, examination, school exams
  es: examen, exámenes
  et: eksam
  fi: ?koe, tentti, kokeet
  fr: examen, ?épreuves
  ga: scrúdú, scrúduithe, scrúdaithe
  hr: ispit, test u školi
  hu: vizsga
  it: esame, prova d'esame
  lt: egzaminas
  lv: eksāmens
  mt: eżami
  nl: examen, tentamen, ?toets, examens, proefwerk
  pl: egzamin, sprawdzian
  pt: ?exame, ?provas, teste escolar
  ro: examen, ?teste
  sk: skúška, testovanie žiakov, písomka, skúšok, písomiek
  sl: izpit, preizkus znanja, testi v šoli
  sv: ?prov, tentamen, tentor
  see: school-leaving exam, school grades, exam results, entrance exam, school, pupil, standardised test
  see bg: НВО
  see de: Abiturnoten
  see fi: todistukset
  see fr: brevet des collèges
  see ga: teastas sóisearach
  see mt: SEC, riżultati
  see pl: ósmoklasista, ósmoklasiści
  see ro: evaluare națională
  see sv: högskoleprov

school-leaving exam:
  bg: матура
  cs: maturita, maturitní
  da: studentereksamen
  de: Abitur, Matura, Abiturienten, Abi
  el: πανελλαδικές εξετάσεις, πανελλήνιες
  en: school-leaving exam
  es: selectividad, EBAU, EvAU, PAU, PEvAU
  et: riigieksam
  fi: ylioppilastutkinto, ylioppilaskirjoitukset
  fr: baccalauréat, ?bac
  ga: ardteistiméireacht, ardteist
  hr: državna matura, matura
  hu: érettségi, érettségi vizsga
  it: esame di maturità, esame di stato, maturità, maturandi
  lt: brandos egzaminas, VBE
  lv: centralizētie eksāmeni
  mt: MATSEC
  nl: eindexamen, eindexamens
  pl: matura, egzamin maturalny, maturzyści, maturzystów, matury
  pt: exames nacionais
  ro: bacalaureat
  sk: maturita
  sl: matura, maturitetni
  sv: studentexamen
  see: exam, entrance exam, school grades, exam results, standardised test
  see de: Abiturnoten
  broader: exam

school grades:
  bg: ?оценки
  cs: školní známky
  da: ?karakterer
  de: Schulnoten, ?Noten, Notenverteilung
  el: βαθμολογία, βαθμοί
  en: school grades, ?grades, school marks
  es: calificaciones, ?notas
  et: ?hinded
  fi: arvosanat
  fr: notes scolaires
  ga: gráid scoile
  hr: ?ocjene
  hu: osztályzat, osztályzatok
  it: voti scolastici
  lt: pažymiai
  lv: atzīmes
  mt: marki tal-iskola
  nl: schoolcijfers, examencijfers
  pl: oceny szkolne
  pt: ?notas
  ro: note școlare
  sk: školské známky
  sl: ?ocene
  sv: ?betyg
  see: exam, exam results, grade point average, school-leaving exam, entrance exam, standardised test

scholarship:
  bg: стипендия
  cs: stipendium
  da: stipendium, legat, stipendier
  de: Stipendium, Stipendien
  el: υποτροφία, υποτροφίες
  en: scholarship, fellowship, bursary
  es: ?beca, becas, becas de estudio, becas universitarias
  et: stipendium
  fi: stipendi, apuraha
  fr: bourse d'études, boursier, bourse étudiante, bourse scolaire
  ga: scoláireacht, scoláireachtaí
  hr: stipendija
  hu: ösztöndíj, tanulmányi ösztöndíj
  it: borsa di studio, borse di studio
  lt: stipendija
  lv: stipendija
  mt: boroż ta' studju, skolarxip, borża ta' studju, skolarxips, stipendju
  nl: studiebeurs, ?beurs, studiebeurzen
  pl: stypendium, stypendia, stypendiów
  pt: bolsa de estudo, bolsas, bolseiro, bolsa de mérito, bolsa universitária
  ro: ?bursă, burse studenți, burse, bursă de merit, bursă socială, burse școlare
  sk: štipendium, štipendiá, štipendií
  sl: štipendija
  sv: stipendium, stipendier
  see: student, subsidy, student loan, Erasmus, student financial aid, scholarship holder
  broader: student financial aid
  see de: Stipendienanträge
  see el: ΙΚΥ
  see es: becas MEC
  see ga: SUSI
  see it: dote scuola
  see nl: DUO
  see sv: CSN

student financial aid:
  bg: финансова помощ за студенти
  cs: finanční podpora studentů
  da: ?SU
  de: BAföG, Studienförderung
  el: φοιτητικό επίδομα
  en: student financial aid, student grant
  es: ayudas al estudio
  et: õppetoetus, õppetoetused
  fi: opintotuki, opintotuen
  fr: aide financière aux étudiants
  ga: deontas mac léinn, deontais mac léinn
  hr: potpora studentima
  hu: hallgatói támogatás
  it: diritto allo studio
  lt: parama studentams
  lv: atbalsts studentiem
  mt: għajnuna finanzjarja għall-istudenti
  nl: studiefinanciering, studietoelage
  pl: pomoc materialna dla studentów
  pt: ação social escolar
  ro: sprijin financiar pentru studenți
  sk: finančná podpora študentov
  sl: finančna pomoč študentom
  sv: studiemedel, studiestöd
  see: scholarship, student loan, Erasmus

Erasmus:
  bg: Еразъм
  cs: Erasmus
  da: Erasmus
  de: Erasmus, Erasmusstudenten
  el: Erasmus
  en: Erasmus
  es: Erasmus, estudiantes Erasmus
  et: Erasmus
  fi: Erasmus
  fr: Erasmus
  ga: Erasmus
  hr: Erasmus
  hu: Erasmus
  it: Erasmus
  lt: Erasmus
  lv: Erasmus
  mt: Erasmus
  nl: Erasmus
  pl: Erasmus
  pt: Erasmus
  ro: Erasmus
  sk: Erasmus
  sl: Erasmus
  sv: Erasmus
  see: scholarship, student exchange, student loan, student financial aid, incoming students, outgoing students
  broader: student exchange

learning materials:
  bg: учебни материали, учебно помагало
  cs: výukové materiály
  da: læremidler
  de: Lernmaterial, Unterrichtsmaterial
  el: εκπαιδευτικό υλικό, διδακτικό υλικό
  en: learning materials, educational resources, teaching materials
  es: material didáctico, recursos educativos
  et: õppematerjal, õppematerjalid
  fi: oppimateriaali, opetusmateriaali
  fr: ressources pédagogiques
  ga: ábhar foghlama, áiseanna teagaisc
  hr: nastavni materijali
  hu: tananyag
  it: materiale didattico, risorse educative
  lt: mokymosi medžiaga
  lv: mācību materiāli, mācību līdzekļi
  mt: materjal tat-tagħlim, materjal edukattiv
  nl: lesmateriaal, leermiddelen
  pl: materiały edukacyjne, materiały dydaktyczne
  pt: material didático, recursos educativos
  ro: materiale didactice
  sk: učebné materiály
  sl: učno gradivo
  sv: läromedel
  see: education, e-learning, schoolbook, school curriculum, worksheet, school supplies, curriculum
  see de: OER
  see el: ασκήσεις μαθητών
  see es: apuntes, ejercicios
  see et: e-koolikott, töövihik
  see ga: nótaí scoile
  see hr: radna bilježnica
  see hu: munkafüzet, munkafüzetek
  see lt: pratybos
  see lv: darba burtnīca
  see mt: noti tal-iskola
  see pl: lektury, scenariusz lekcji
  see pt: exercícios
  see sl: delovni zvezek
  see sv: övningsuppgifter

worksheet:
  bg: работни листове
  cs: pracovní listy
  da: opgaveark
  de: Arbeitsblätter
  el: φύλλα εργασίας μαθητών
  en: worksheets
  es: fichas de ejercicios
  et: tööleht
  fi: tehtävämoniste
  fr: fiches d'exercices
  ga: bileoga oibre
  hr: radni listići
  hu: feladatlap
  it: schede didattiche
  lt: užduočių lapai
  lv: darba lapas
  mt: worksheets
  nl: werkbladen
  pl: karty pracy
  pt: fichas de trabalho
  ro: fișe de lucru
  sk: pracovné listy
  sl: delovni listi
  sv: arbetsblad
  see: learning materials, schoolbook, school curriculum, curriculum, school supplies
  broader: learning materials

schoolbook:
  bg: учебник, учебници
  cs: učebnice, učebnice pro školy
  da: lærebog, skolebøger
  de: Schulbuch, Lehrbuch
  el: σχολικό βιβλίο, σχολικά βιβλία
  en: textbook, school books
  es: libro de texto
  et: õpik
  fi: oppikirja, koulukirjat
  fr: manuel scolaire
  ga: téacsleabhar, téacsleabhair
  hr: udžbenik, udžbenici
  hu: tankönyv
  it: libro di testo, libri scolastici, libri di testo
  lt: vadovėlis
  lv: mācību grāmata
  mt: kotba tal-iskola
  nl: schoolboek, lesboek
  pl: podręcznik, podręcznik szkolny, podręczniki
  pt: manual escolar, manuais escolares, livros escolares
  ro: manual școlar, manuale școlare, manuale digitale
  sk: učebnica, učebnice pre školy
  sl: učbenik
  sv: lärobok, läroböcker, skolböcker
  see: learning materials, school curriculum, worksheet, curriculum, school supplies, textbook grant
  broader: learning materials

school curriculum:
  bg: учебна програма
  cs: učební osnovy
  da: læseplan
  de: Lehrplan
  el: αναλυτικό πρόγραμμα
  en: curriculum
  es: currículo
  et: riiklik õppekava
  fi: opetussuunnitelma
  fr: programme scolaire
  ga: curaclam
  hr: kurikulum
  hu: tanterv
  it: programma scolastico
  lt: ugdymo programa
  lv: mācību programma
  mt: kurrikulu
  nl: leerplan
  pl: podstawa programowa
  pt: currículo escolar
  ro: programă școlară
  sk: učebné osnovy
  sl: učni načrt
  sv: läroplan
  see: learning materials, schoolbook, worksheet, curriculum, school supplies

e-learning:
  bg: електронно обучение, дистанционно обучение, онлайн курс, e-learning, онлайн обучение, онлайн уроци
  cs: elearning, distanční výuka, online kurz, e-learning, online výuka, kurzy online, dálkové studium
  da: e-læring, fjernundervisning, onlinekursus, e-learning, onlineundervisning, onlinekurser
  de: E-Learning, Onlinekurs, Fernunterricht, Online-Kurs, Online-Lernen
  el: ηλεκτρονική μάθηση, εξ αποστάσεως εκπαίδευση, τηλεκπαίδευση, e-learning, τηλεκπαίδευση σχολείου, online μαθήματα
  en: e-learning, online course, distance learning, elearning, online learning, MOOC
  es: aprendizaje en línea, teleformación, formación online, elearning, cursos online, clases online
  et: e-õpe, kaugõpe, veebikursus, e-kursus, distantsõpe, veebikoolitus
  fi: verkko-opetus, etäopetus, verkkokurssi, e-learning, verkko-oppiminen
  fr: formation en ligne, apprentissage en ligne, enseignement à distance, elearning, cours en ligne, formation à distance, MOOC
  ga: ríomhfhoghlaim, cianfhoghlaim, cúrsa ar líne, cúrsaí ar líne, foghlaim ar líne
  hr: e-učenje, učenje na daljinu, online tečaj, e-learning, online nastava
  hu: e-tanulás, távoktatás, online tanfolyam, e-learning, online kurzus, online oktatás
  it: e-learning, didattica a distanza, corso online, lezioni online, formazione online, DAD
  lt: e. mokymasis, nuotolinis mokymas, internetiniai kursai, nuotolinės studijos, kursai internetu
  lv: e-mācības, tālmācība, tiešsaistes kurss, attālinātās mācības
  mt: tagħlim elettroniku, tagħlim mill-bogħod, kors online, korsijiet onlajn, online course
  nl: e-learning, afstandsonderwijs, online cursus, online leren, online cursussen
  pl: e-learning, nauczanie zdalne, kurs online, nauka online, lekcje online
  pt: ensino à distância, aprendizagem eletrónica, curso online, elearning, aulas online, formação online
  ro: e-learning, învățământ la distanță, curs online, cursuri online, școală online, lecții online
  sk: e-learning, dištančné vzdelávanie, online kurz, online výučba, elearning, kurzy online
  sl: e-učenje, učenje na daljavo, spletni tečaj, e-izobraževanje, online tečaj
  sv: e-lärande, distansutbildning, distansundervisning, onlinekurs, e-learning
  see: education, learning materials, learning platform, Moodle, distance learning

learning platform:
  bg: платформа за обучение
  cs: výuková platforma
  da: læringsplatform
  de: Lernplattform
  el: πλατφόρμα μάθησης
  en: learning platform, LMS, learning management system
  es: aula virtual, campus virtual
  et: õpikeskkond
  fi: oppimisalusta
  fr: plateforme d'apprentissage
  ga: ardán foghlama
  hr: platforma za učenje
  hu: tanulási platform
  it: piattaforma di apprendimento
  lt: mokymosi platforma
  lv: mācību platforma
  mt: pjattaforma tat-tagħlim
  nl: leerplatform
  pl: platforma edukacyjna
  pt: plataforma de aprendizagem
  ro: platformă de învățare
  sk: vzdelávacia platforma
  sl: učna platforma
  sv: lärplattform
  see: e-learning, Moodle
  broader: e-learning

Moodle:
  bg: Moodle
  cs: Moodle
  da: Moodle
  de: Moodle
  el: Moodle
  en: Moodle
  es: Moodle
  et: Moodle
  fi: Moodle
  fr: Moodle
  ga: Moodle
  hr: Moodle
  hu: Moodle
  it: Moodle
  lt: Moodle
  lv: Moodle
  mt: Moodle
  nl: Moodle
  pl: Moodle
  pt: Moodle
  ro: Moodle
  sk: Moodle
  sl: Moodle
  sv: Moodle
  see: learning platform, e-learning
  broader: learning platform

course:
  bg: курс, семинар, квалификационен курс, обучения, уъркшоп
  cs: kurz, školení, seminář, workshop, školit
  da: kursus, seminar, kurser, workshop
  de: ?Kurs, Schulung, Seminar, Fortbildung, Kurse, Workshop, Lehrgang, Kursangebot
  el: σεμινάριο, επιμόρφωση, σεμινάρια, μαθήματα, κύκλος μαθημάτων, workshop
  en: course, training course, seminar, ?workshop, ?classes, training
  es: ?curso, cursillo, seminario, cursos de formación, ?talleres, taller formativo
  et: kursus, koolitus, seminar, kursused, koolitused, õpituba
  fi: kurssi, koulutustilaisuus, seminaari, workshop, työpaja, koulutustilaisuuden
  fr: ?cours, stage de formation, séminaire, ?atelier, formation courte
  ga: cúrsa, cúrsa oiliúna, seimineár, cúrsaí, ranganna, rang, oiliúint
  hr: tečaj, seminar, osposobljavanje, radionica
  hu: tanfolyam, képzés, szeminárium, tanfolyamok, kurzus, workshop, szemináriumok
  it: ?corso, ?corsi, seminario, corso di formazione, laboratorio didattico
  lt: kursai, seminaras, ?mokymai
  lv: kursi, apmācība, seminārs, meistarklase
  mt: kors, kors ta' taħriġ, seminar, taħriġ, seminars, workshop, lezzjonijiet
  nl: cursus, ?training, seminar, cursussen, workshop, ?lessen
  pl: ?kurs, szkolenie, seminarium, szkolić, seminaria
  pt: ?curso, ação de formação, seminário, workshop, formações, cursos de formação
  ro: ?curs, instruire, seminar, ?cursuri, curs de formare, traininguri, training
  sk: kurz, školenie, seminár, workshop, školiť
  sl: tečaj, usposabljanje, seminar, delavnica, seminarji
  sv: ?kurs, utbildningstillfälle, seminarium, kurser, workshop
  see: adult education, e-learning, university lecture
  see da: foredrag, kursusudbyder
  see et: koolitaja
  see sv: kursplats

school holidays:
  bg: училищна ваканция, ?ваканция
  cs: školní prázdniny, ?prázdniny
  da: skoleferie, skoleferier, ?ferie
  de: Schulferien, ?Ferien, Ferienkalender
  el: σχολικές διακοπές, σχολικές αργίες, διακοπές σχολείων
  en: school holidays, school vacation, half term
  es: vacaciones escolares, vacaciones del colegio
  et: koolivaheaeg, koolivaheajad, vaheaeg, vaheaja
  fi: koululomat, koulujen loma-ajat, ?loma
  fr: vacances scolaires, dates des vacances
  ga: laethanta saoire scoile, saoire scoile, laethanta saoire
  hr: školski praznici, praznici u školi, raspust
  hu: iskolai szünet, tanítási szünet, ?vakáció
  it: vacanze scolastiche
  lt: mokinių atostogos, moksleivių atostogos, atostogos mokiniams
  lv: skolēnu brīvlaiks, brīvlaiks
  mt: vaganzi tal-iskola
  nl: schoolvakantie, schoolvakanties
  pl: ?ferie, wakacje
  pt: férias escolares
  ro: vacanță școlară, vacanțe școlare
  sk: školské prázdniny, ?prázdniny
  sl: šolske počitnice, počitnice v šoli
  sv: skollov
  see: school, public holiday, school calendar
  see bg: зимна ваканция
  see cs: vánoční prázdniny, jarní prázdniny
  see da: efterårsferie, vinterferie
  see es: vacaciones de Navidad
  see fi: hiihtoloma, syysloma, kesäloma
  see fr: zone de vacances
  see hr: zimski praznici
  see hu: őszi szünet, tavaszi szünet, téli szünet
  see it: vacanze di Natale
  see nl: herfstvakantie
  see pl: ferie zimowe, przerwa świąteczna
  see pt: férias da Páscoa, férias de Natal
  see sk: jarné prázdniny, vianočné prázdniny
  see sl: krompirjeve počitnice
  see sv: sportlov, höstlov, jullov

school calendar:
  bg: училищен календар
  cs: organizace školního roku
  da: skolekalender
  de: Schuljahreskalender
  el: σχολικό ημερολόγιο
  en: school calendar, term dates
  es: calendario escolar
  et: koolikalender
  fi: koulujen työajat
  fr: calendrier scolaire
  ga: féilire scoile
  hr: školski kalendar
  hu: tanév rendje
  it: calendario scolastico
  lt: mokslo metų kalendorius
  lv: mācību gada kalendārs
  mt: kalendarju skolastiku
  nl: schoolkalender
  pl: kalendarz roku szkolnego
  pt: calendário escolar
  ro: calendar școlar, structura anului școlar
  sk: organizácia školského roka
  sl: šolski koledar
  sv: läsårstider
  see: school holidays
  broader: calendar

school meals:
  bg: училищно хранене, училищен стол, обяд в училище, закуска в училище
  cs: školní jídelna, školní stravování, školní obědy, školních jídelen
  da: skolemad, skolemadsordning
  de: Schulverpflegung, Schulessen, Schulkantine, Schulmensa, Mensaessen
  el: σχολικά γεύματα, σχολικό κυλικείο
  en: school meals, school canteen, school lunch, school dinners
  es: comedor escolar, menú escolar, comedores escolares, comedor del colegio
  et: koolilõuna, koolitoit, koolisöökla, koolitoidu, koolitoitu
  fi: kouluruoka, kouluruokailu, kouluruoan
  fr: cantine scolaire, restauration scolaire, cantine, menu de cantine, repas scolaire
  ga: béilí scoile, ceaintín scoile
  hr: školska prehrana, školska kuhinja, školski obrok
  hu: iskolai étkeztetés, ?menza, iskolai ebéd
  it: mensa scolastica, refezione scolastica, menu mensa
  lt: mokinių maitinimas, mokyklos valgykla
  lv: skolēnu ēdināšana, skolas ēdnīca
  mt: ikel tal-iskola, kantin tal-iskola
  nl: schoolmaaltijd, schoolkantine
  pl: stołówka szkolna, żywienie w szkołach, obiady szkolne, stołówek szkolnych
  pt: refeições escolares, cantina escolar, refeitório escolar, merenda escolar, almoço na escola
  ro: cantină școlară, masă caldă la școală, masă la școală
  sk: školská jedáleň, školské stravovanie, školské obedy
  sl: šolska prehrana, šolska kuhinja, malica, kosilo v šoli, šolska malica
  sv: skolmat, skollunch, skolmåltid, skolmatsal, bamba, skolmatsedel
  see: school, food, canteen, university canteen, school meal grant
  see cs: obědy
  see hr: užina, marenda
  see hu: közétkeztetés, menza befizetés
  see it: buoni pasto scuola
  see pl: obiady
  see ro: corn și lapte
  see sk: obedy

special needs education:
  bg: специално образование, специални образователни потребности, СОП
  cs: speciální vzdělávání, SVP žáci
  da: specialundervisning
  de: Sonderpädagogik, sonderpädagogischer Förderbedarf
  el: ειδική αγωγή
  en: special needs education, special educational needs, SEN, special needs
  es: educación especial, necesidades educativas especiales, NEE, alumnos con discapacidad
  et: hariduslik erivajadus, tugiõpe, tugiõppe
  fi: erityisopetus, erityisopetuksen
  fr: éducation spécialisée, enseignement adapté, élèves handicapés
  ga: oideachas speisialta, riachtanais speisialta
  hr: posebno obrazovanje, učenici s teškoćama, posebne potrebe
  hu: gyógypedagógia, sajátos nevelési igény, gyógypedagógiák
  it: educazione speciale, sostegno scolastico, alunni disabili
  lt: specialusis ugdymas, specialieji ugdymosi poreikiai
  lv: speciālā izglītība
  mt: edukazzjoni speċjali
  nl: speciaal onderwijs, buitengewoon onderwijs
  pl: kształcenie specjalne, SPE
  pt: educação especial, ensino especial, necessidades educativas especiais, NEE, alunos com deficiência
  ro: învățământ special, educație specială, cerințe educaționale speciale, copii cu CES
  sk: špeciálne vzdelávanie
  sl: ?posebne potrebe, OPP
  sv: specialpedagogik
  see: school, disability, special school, inclusive education, support teacher
  see fr: AESH, ULIS
  broader: education

inclusive education:
  bg: приобщаващо образование
  cs: inkluze ve vzdělávání, inkluze
  da: inkluderende undervisning
  de: inklusive Schule
  el: συμπεριληπτική εκπαίδευση
  en: inclusive education
  es: educación inclusiva
  et: kaasav haridus
  fi: inklusiivinen opetus
  fr: école inclusive
  ga: oideachas cuimsitheach
  hr: inkluzivno obrazovanje
  hu: inkluzív oktatás
  it: inclusione scolastica
  lt: įtraukusis ugdymas
  lv: iekļaujošā izglītība
  mt: edukazzjoni inklużiva
  nl: inclusief onderwijs, passend onderwijs
  pl: edukacja włączająca
  pt: educação inclusiva
  ro: educație incluzivă
  sk: inkluzívne vzdelávanie, inklúzia, inklúzií
  sl: inkluzivno izobraževanje
  sv: inkluderande undervisning
  see: special needs education, special school
  broader: education

literacy:
  bg: грамотност, четивна грамотност, четене и писане
  cs: gramotnost, čtenářská gramotnost, psaní a čtení
  da: læsefærdigheder, læsekompetence
  de: Lesekompetenz, Alphabetisierung
  el: αλφαβητισμός, εγγραμματισμός
  en: literacy, reading skills, learn to read, illiteracy
  es: alfabetización, comprensión lectora, leer y escribir, analfabetismo
  et: kirjaoskus, funktsionaalne lugemisoskus
  fi: lukutaito, luetun ymmärtäminen, lukutaidon
  fr: alphabétisation, illettrisme, littératie, lecture écriture, apprendre à lire
  ga: litearthacht, léamh agus scríobh
  hr: pismenost, čitalačka pismenost, čitanje i pisanje
  hu: írástudás, szövegértés
  it: alfabetizzazione, competenze di lettura, imparare a leggere, analfabetismo, leggere e scrivere
  lt: raštingumas, skaitymo gebėjimai
  lv: lasītprasme, rakstpratība
  mt: litteriżmu, alfabetizzazzjoni
  nl: geletterdheid, laaggeletterdheid, leesvaardigheid
  pl: umiejętność czytania, alfabetyzacja, analfabetyzm, pisanie i czytanie
  pt: alfabetização, literacia, analfabetismo, aprender a ler
  ro: alfabetizare, analfabetism, competențe de citire, învăț să citesc, analfabet
  sk: čitateľská gramotnosť, gramotnosť, písanie a čítanie
  sl: pismenost, bralna pismenost, branje in pisanje
  sv: läskunnighet, läsförståelse
  see: education, pupil, PISA
  see bg: четене
  see cs: čtení
  see de: Schulleistungsstudie
  see en: numeracy, reading
  see ga: uimhearthacht
  see hr: čitanje
  see pl: czytanie
  see sk: čítanie
  see sl: branje

PISA:
  bg: PISA
  cs: PISA
  da: PISA
  de: PISA
  el: PISA
  en: PISA
  es: PISA
  et: PISA
  fi: PISA
  fr: PISA
  ga: PISA
  hr: PISA
  hu: PISA
  it: PISA
  lt: PISA
  lv: PISA
  mt: PISA
  nl: PISA
  pl: PISA
  pt: PISA
  ro: PISA
  sk: PISA
  sl: PISA
  sv: PISA
  see: literacy

research:
  bg: научни изследвания, изследване, научноизследователска дейност, изследователски
  cs: výzkum, výzkumný, věda a výzkum, výzkumy, bádání, výzkumná činnost
  da: forskning, forsknings- og udvikling, R&D, FoU, forske
  de: Forschung, Forschung und Entwicklung, FuE, F&E
  el: έρευνα, επιστημονική έρευνα, ερευνητικός
  en: research, research and development, R&D, researching
  es: investigación, investigación y desarrollo, I+D, I+D+i, investigar, investigaciones
  et: teadusuuringud, teadus- ja arendustegevus, teadus- ja arendustöö, uurimistöö
  fi: tutkimus, tutkimus- ja kehitystoiminta, TKI, tutkia, tutkimukset, T&K
  fr: recherche scientifique, recherche et développement, R&D, recherches
  ga: taighde, taighde agus forbairt, staidéar
  hr: istraživanje, znanstveno istraživanje, istraživanje i razvoj, istraživački
  hu: kutatás, kutatás-fejlesztés, K+F, kutatni, K+F+I
  it: ricerca scientifica, ricerca e sviluppo, R&S, ricerca e innovazione, ?ricerca, ?ricerche
  lt: moksliniai tyrimai, mokslo tyrimas, MTEP, tyrimai
  lv: pētniecība, pētījums, pētniecība un attīstība, pētīt
  mt: riċerka, riċerka u żvilupp
  nl: wetenschappelijk onderzoek, onderzoek en ontwikkeling, onderzoek, R&D
  pl: badania naukowe, badania i rozwój, B+R, ?badania, badawczy
  pt: investigação científica, investigação e desenvolvimento, I+D, ?investigação, ?pesquisa, pesquisa científica
  ro: cercetare, cercetare-dezvoltare, cercetare științifică, cercetări, CDI
  sk: výskum, výskum a vývoj, vedecký výskum, výskumný, bádanie
  sl: raziskave, raziskovanje, raziskave in razvoj, raziskovalni
  sv: forskning, forskning och utveckling, FoU, R&D, forska
  see: science, research project, university
  see da: forskningsresultater
  see es: CSIC
  see fr: CNRS
  see ga: taighdeoirí
  see it: CNR
  see pt: FCT

science:
  bg: наука, научен, научни
  cs: věda, vědecký, vědní
  da: videnskab, videnskabelig
  de: Wissenschaft, wissenschaftlich
  el: επιστήμη, επιστημονικός
  en: science, scientific
  es: ciencia, científico, científica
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
  see da: naturvidenskab

research project:
  bg: научен проект, изследователски проект
  cs: výzkumný projekt, grantový projekt
  da: forskningsprojekt
  de: Forschungsprojekt
  el: ερευνητικό έργο, ερευνητικό πρόγραμμα
  en: research project
  es: proyecto de investigación, proyectos I+D
  et: teadusprojekt, uurimisprojekt, teadusprojekti, uurimisprojekti
  fi: tutkimushanke, tutkimusprojekti
  fr: projet de recherche
  ga: tionscadal taighde
  hr: istraživački projekt, znanstveni projekt
  hu: kutatási projekt, kutatási projektek
  it: progetto di ricerca
  lt: mokslinių tyrimų projektas, mokslo projektas
  lv: pētniecības projekts, pētījumu projekts
  mt: proġett ta' riċerka
  nl: onderzoeksproject
  pl: projekt badawczy
  pt: projeto de investigação, projeto de pesquisa
  ro: proiect de cercetare
  sk: výskumný projekt
  sl: raziskovalni projekt
  sv: forskningsprojekt
  see: research, research funding, Horizon Europe
  see fi: Suomen Akatemia
  see fr: ANR, appel à recherche
  see hu: OTKA, NKFIH
  see it: PRIN, bando di ricerca
  see nl: NWO
  see pt: projetos FCT
  see ro: UEFISCDI
  see sv: Vetenskapsrådet, Vinnova
  broader: research

research funding:
  bg: финансиране на научни изследвания
  cs: financování výzkumu
  da: forskningsmidler, forskningsbevilling
  de: Forschungsförderung, Drittmittel, Forschungsgelder, Drittmittelprojekte, Drittmitteleinnahmen, Forschungsmittel
  el: χρηματοδότηση έρευνας
  en: research grant, research funding
  es: ayudas a la investigación, financiación de la investigación, recursos captados, fondos de investigación, proyectos competitivos
  et: teadusrahastus
  fi: tutkimusrahoitus, tutkimusrahoituksen
  fr: financement de la recherche
  ga: maoiniú taighde
  hr: financiranje istraživanja
  hu: kutatási pályázat
  it: finanziamento della ricerca, finanziamenti alla ricerca, fondi di ricerca, progetti finanziati ricerca
  lt: mokslo finansavimas
  lv: pētniecības finansējums
  mt: finanzjament tar-riċerka
  nl: onderzoeksfinanciering
  pl: grant badawczy, finansowanie badań, granty badawcze, granty naukowe
  pt: financiamento da investigação
  ro: grant de cercetare, granturi de cercetare
  sk: výskumný grant
  sl: financiranje raziskav
  sv: forskningsanslag, forskningsfinansiering
  see: research project, Horizon Europe, research spending
  broader: subsidy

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
  see: research, university, academic staff

scientific publication:
  bg: научна публикация, научна статия
  cs: vědecká publikace, odborný článek, vědecké články
  da: videnskabelig artikel, forskningspublikation, tidsskriftsartikel, videnskabelige artikler, tidsskriftsartikler
  de: wissenschaftliche Publikation, Fachartikel, ?Paper, Zeitschriftenartikel
  el: επιστημονική δημοσίευση, επιστημονικό άρθρο
  en: scientific publication, journal article, research paper, scientific articles, academic papers
  es: publicación científica, artículo científico, publicaciones científicas
  et: teadusartikkel, teaduspublikatsioon, teadusartiklid
  fi: tieteellinen julkaisu, tieteellinen artikkeli, tieteelliset artikkelit
  fr: publication scientifique, article scientifique
  ga: foilseachán eolaíoch, páipéar taighde, páipéir thaighde, alt eolaíoch
  hr: znanstveni rad, znanstvena publikacija, članak znanstveni
  hu: tudományos publikáció, tudományos cikk, folyóiratcikk, tudományos cikkek
  it: pubblicazione scientifica, articolo scientifico
  lt: mokslinė publikacija, mokslinis straipsnis, mokslo darbai
  lv: zinātniskā publikācija, zinātniskais raksts, zinātniskie raksti
  mt: pubblikazzjoni xjentifika, artiklu xjentifiku, artikli xjentifiċi
  nl: wetenschappelijke publicatie, wetenschappelijk artikel, paper
  pl: publikacja naukowa, artykuł naukowy, praca naukowa
  pt: publicação científica, artigo científico, publicações científicas
  ro: publicație științifică, articol științific, publicații științifice, lucrare științifică
  sk: vedecká publikácia, vedecký článok, vedecké články
  sl: znanstvena objava, znanstveni članek
  sv: vetenskaplig publikation, vetenskaplig artikel, artikel i tidskrift
  see: research, open science, academic journal, dissertation, thesis, doctorate, master's thesis
  broader: publication
  see hu: tanulmány
  see sl: članki
  see sv: uppsats

dissertation:
  bg: дисертация
  cs: disertace
  da: ph.d.-afhandling, afhandling
  de: Dissertation, Doktorarbeit
  el: διδακτορική διατριβή, διατριβή
  en: dissertation, doctoral thesis, PhD thesis
  es: tesis doctoral, tesis doctorales
  et: doktoritöö, väitekiri, väitekirja
  fi: väitöskirja
  fr: thèse, thèse de doctorat
  ga: tráchtas, tráchtais
  hr: doktorska disertacija
  hu: doktori disszertáció
  it: tesi di dottorato, ?tesi
  lt: disertacija
  lv: disertācija, promocijas darbs
  mt: teżi, dissertazzjoni
  nl: proefschrift, proefschriften
  pl: rozprawa doktorska, praca doktorska
  pt: tese de doutoramento, tese
  ro: teză de doctorat
  sk: dizertačná práca
  sl: doktorska disertacija
  sv: avhandling, doktorsavhandling
  see: scientific publication, thesis, academic journal, doctorate, master's thesis, doctorates awarded
  broader: thesis

research data:
  bg: изследователски данни, научни данни
  cs: výzkumná data, vědecká data
  da: forskningsdata
  de: Forschungsdaten
  el: ερευνητικά δεδομένα, επιστημονικά δεδομένα
  en: research data, scientific data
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
  see: research, dataset, open science, research data management, data repository

research data management:
  bg: управление на изследователски данни
  cs: správa výzkumných dat
  da: forskningsdatamanagement
  de: Forschungsdatenmanagement
  el: διαχείριση ερευνητικών δεδομένων
  en: research data management
  es: gestión de datos de investigación
  et: teadusandmete haldus
  fi: tutkimusdatan hallinta
  fr: gestion des données de recherche
  ga: bainistiú sonraí taighde
  hr: upravljanje istraživačkim podacima
  hu: kutatási adatkezelés
  it: gestione dei dati della ricerca
  lt: mokslinių tyrimų duomenų valdymas
  lv: pētniecības datu pārvaldība
  mt: ġestjoni tad-data tar-riċerka
  nl: onderzoeksdatamanagement
  pl: zarządzanie danymi badawczymi
  pt: gestão de dados de investigação
  ro: gestionarea datelor de cercetare
  sk: správa výskumných dát
  sl: ravnanje z raziskovalnimi podatki
  sv: forskningsdatahantering
  see: research data
  broader: data management

open science:
  bg: отворена наука
  cs: otevřená věda
  da: åben videnskab
  de: Open Science, offene Wissenschaft
  el: ανοικτή επιστήμη
  en: open science
  es: ciencia abierta, open science
  et: avatud teadus
  fi: avoin tiede
  fr: science ouverte
  ga: eolaíocht oscailte
  hr: otvorena znanost
  hu: nyílt tudomány
  it: scienza aperta, open science
  lt: atvirasis mokslas
  lv: atvērtā zinātne
  mt: xjenza miftuħa
  nl: open science, open wetenschap
  pl: otwarta nauka
  pt: ciência aberta, open science
  ro: știință deschisă
  sk: otvorená veda, otvorených vied
  sl: odprta znanost
  sv: öppen vetenskap
  see: research data, open access, FAIR data, open data, scientific publication, publication fees
  see fr: HAL

open access:
  bg: отворен достъп
  cs: otevřený přístup
  da: open access
  de: Open Access
  el: ανοικτή πρόσβαση
  en: open access
  es: acceso abierto, open access
  et: avatud juurdepääs
  fi: avoin julkaiseminen
  fr: accès ouvert, libre accès, open access
  ga: rochtain oscailte
  hr: otvoreni pristup
  hu: nyílt hozzáférés
  it: accesso aperto, open access
  lt: atviroji prieiga
  lv: brīvpieeja, atvērtā piekļuve
  mt: aċċess miftuħ
  nl: open access
  pl: otwarty dostęp
  pt: acesso aberto, open access
  ro: acces deschis, open access
  sk: otvorený prístup
  sl: odprti dostop
  sv: öppen tillgång, open access
  see: open science
  broader: open science

laboratory:
  bg: лаборатория, лабораторен, лабораторни
  cs: laboratoř, laboratorní
  da: laboratorium, laboratorier, lab
  de: Labor, Laboratorium
  el: εργαστήριο, εργαστήρια
  en: laboratory, lab
  es: laboratorio
  et: labor, laboratoorium
  fi: laboratorio, labra
  fr: laboratoire, labo, labos
  ga: saotharlann, saotharlanna, saotharlainne
  hr: laboratorij, laboratorijski
  hu: laboratórium, labor, laboratóriumok
  it: laboratorio, laboratori
  lt: laboratorija
  lv: laboratorija
  mt: laboratorju
  nl: laboratorium, lab, laboratoria, labo
  pl: laboratorium, laboratoria, laboratoryjny, laboratoriów
  pt: laboratório
  ro: laborator
  sk: laboratórium, laboratórny, laboratórií
  sl: laboratorij, laboratorijski
  sv: laboratorium, labb, laboratorier
  see: research, science, scientific experiment, research infrastructure
  see da: laboratorieudstyr
  see de: Laborgeräte
  see fi: koeasema

scientific experiment:
  bg: експеримент, опит
  cs: experiment, pokus
  da: ?forsøg, eksperiment
  de: Experiment
  el: πείραμα
  en: experiment
  es: experimento
  et: eksperiment, katse, eksperimendi
  fi: tieteellinen koe
  fr: expérience scientifique
  ga: turgnamh
  hr: eksperiment, pokus
  hu: kísérlet, kísérletek
  it: esperimento
  lt: eksperimentas
  lv: eksperiments
  mt: esperiment
  nl: experiment, ?proef
  pl: eksperyment, doświadczenie naukowe
  pt: experiência científica, ?experiências, experimento
  ro: experiment
  sk: experiment, pokus
  sl: ?poskus, eksperiment
  sv: experiment, experimentera
  see: laboratory

innovation:
  bg: иновация, иновации, иновативен, иновационен, иноватор, иновативни
  cs: inovace, inovativní, inovativní řešení, inovační
  da: innovation, innovativ
  de: Innovation, innovativ
  el: καινοτομία, καινοτόμος, καινοτομίες
  en: innovation, innovative
  es: innovación, innovador
  et: innovatsioon, uuendus, uuenduslik, uuenduslikkus, innovaatiline, uuendused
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
  pl: innowacja, innowacje, innowacyjny, innowacyjność
  pt: inovação, inovador, inovações
  ro: inovare, inovație, inovator
  sk: inovácia, inovatívny, inovačný, inovácií
  sl: inovacija, inovativen, inovator
  sv: innovation, innovativ
  see: research
  see et: innovatsiooniprojekt
  see pl: wynalazczość

physics:
  bg: физика, физически науки
  cs: fyzika, fyzikální
  da: fysik
  de: Physik, physikalisch
  el: ?φυσική
  en: physics, physicist
  es: física
  et: füüsika, füüsikaline, füüsikalise
  fi: fysiikka, fysikaalinen, fysikaalisen
  fr: physique, physicien
  ga: fisic
  hr: fizika, fizikalni, fizičar
  hu: fizika, fizikai
  it: fisica
  lt: fizika, fizikinis
  lv: fizika, fizikāls
  mt: fiżika
  nl: natuurkunde, fysica
  pl: fizyka, fizyczny
  pt: física
  ro: fizică, fizician, fizicieni
  sk: fyzika, fyzikálny
  sl: fizika, fizikalen
  sv: fysik
  see: science, chemistry, astronomy
  broader: science
  see el: φυσικές επιστήμες
  see ro: fizica particulelor
  see sv: partikelfysik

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
  broader: science

mathematics:
  bg: математика, математически
  cs: matematika, matematický, matika
  da: matematik, matematisk
  de: Mathematik, mathematisch
  el: μαθηματικά, μαθηματικός
  en: mathematics, maths, mathematical
  es: matemáticas, matemático, mates
  et: matemaatika, matemaatiline, matemaatilise
  fi: matematiikka, matemaattinen, matemaattisen
  fr: mathématiques, mathématique, maths, mathématicien
  ga: matamaitic, mata
  hr: matematika, matematički
  hu: matematika, matematikai
  it: matematica, matematico
  lt: matematika, matematinis
  lv: matemātika, matemātisks
  mt: matematika, matematiku
  nl: wiskunde, wiskundig
  pl: matematyka, matematyczny, matma
  pt: matemática, matemático
  ro: matematică, matematic, mate
  sk: matematika, matematický, matika
  sl: matematika, matematičen
  sv: matematik, matematisk
  see: science, algebra, geometry
  see cs: počítání
  see sk: počítanie

algebra:
  bg: алгебра
  cs: algebra
  da: algebra
  de: Algebra
  el: άλγεβρα
  en: algebra
  es: álgebra
  et: algebra
  fi: algebra
  fr: algèbre
  ga: ailgéabar
  hr: algebra
  hu: algebra
  it: algebra
  lt: algebra
  lv: algebra
  mt: alġebra
  nl: algebra
  pl: algebra
  pt: álgebra
  ro: algebră
  sk: algebra
  sl: algebra
  sv: algebra
  see: mathematics
  broader: mathematics

astronomy:
  bg: астрономия
  cs: astronomie
  da: astronomi
  de: Astronomie
  el: αστρονομία
  en: astronomy, astronomer
  es: astronomía, astrónomo
  et: astronoomia
  fi: tähtitiede, tähtitieteen
  fr: astronomie
  ga: réalteolaíocht, réalteolaíochta
  hr: astronomija
  hu: csillagászat, csillagászati
  it: astronomia
  lt: astronomija, astronomas
  lv: astronomija
  mt: astronomija
  nl: astronomie, sterrenkunde
  pl: astronomia, astronomiczny
  pt: astronomia
  ro: astronomie
  sk: astronómia, astronómií
  sl: astronomija
  sv: astronomi
  see: space, star, planet, telescope, science, physics, astronomical observatory, planetarium
  see da: stjernehimmel
  see et: tähistaevas
  see sv: rymdteleskop
  broader: science

star:
  bg: ?звезда
  cs: ?hvězda
  da: ?stjerne
  de: ?Stern
  el: ?αστέρι
  en: ?star
  es: ?estrella
  et: ?täht
  fi: ?tähti, ?tähdet
  fr: ?étoile
  ga: ?réalta, ?réaltaí
  hr: ?zvijezda
  hu: ?csillag
  it: ?stella
  lt: ?žvaigždė, ?žvaigždžių
  lv: ?zvaigzne
  mt: ?stilla, ?stilel
  nl: ?ster, ?sterren
  pl: ?gwiazda
  pt: ?estrela
  ro: ?stea, ?stele
  sk: ?hviezda
  sl: ?zvezda
  sv: ?stjärna
  see: astronomy, telescope, astronomical observatory, planet, planetarium

planet:
  bg: планети
  cs: planeta
  da: planeter
  de: Planeten
  el: πλανήτες
  en: ?planet
  es: planetas
  et: planeet, planeedi
  fi: planeetta, planeetat
  fr: planète
  ga: pláinéad
  hr: planet
  hu: bolygó
  it: ?pianeti
  lt: planeta
  lv: planēta
  mt: pjaneta
  nl: planeten
  pl: planety
  pt: planetas
  ro: planete
  sk: planéta
  sl: planet
  sv: planeter
  see: astronomy, telescope, astronomical observatory, planetarium, star

telescope:
  bg: телескоп
  cs: dalekohled
  da: teleskop
  de: Teleskop
  el: τηλεσκόπιο
  en: telescope
  es: telescopio
  et: teleskoop
  fi: teleskooppi
  fr: télescope
  ga: teileascóp
  hr: teleskop
  hu: távcső
  it: telescopio
  lt: teleskopas
  lv: teleskops
  mt: teleskopju
  nl: telescoop
  pl: teleskop
  pt: telescópio
  ro: telescop
  sk: ďalekohľad
  sl: teleskop
  sv: teleskop
  see: astronomy, astronomical observatory, planet, planetarium, star

astronomical observatory:
  bg: обсерватория
  cs: hvězdárna, hvězdáren
  da: observatorium
  de: Sternwarte
  el: αστεροσκοπείο
  en: astronomical observatory
  es: observatorio astronómico
  et: tähetorn
  fi: tähtitorni
  fr: observatoire astronomique
  ga: réadlann
  hr: zvjezdarnica
  hu: csillagvizsgáló
  it: osservatorio astronomico
  lt: observatorija
  lv: observatorija
  mt: osservatorju astronomiku
  nl: sterrenwacht
  pl: obserwatorium, obserwatoria
  pt: observatório astronómico
  ro: observator astronomic
  sk: hvezdáreň
  sl: observatorij
  sv: observatorium
  see: astronomy, telescope, planet, planetarium, star

social sciences:
  bg: социални науки, обществени науки
  cs: společenské vědy
  da: samfundsvidenskab
  de: Sozialwissenschaften
  el: κοινωνικές επιστήμες
  en: social sciences
  es: ciencias sociales
  et: sotsiaalteadused
  fi: yhteiskuntatieteet
  fr: sciences sociales
  ga: eolaíochtaí sóisialta
  hr: društvene znanosti
  hu: társadalomtudomány
  it: scienze sociali
  lt: socialiniai mokslai
  lv: sociālās zinātnes
  mt: xjenzi soċjali
  nl: sociale wetenschappen
  pl: nauki społeczne
  pt: ciências sociais
  ro: științe sociale
  sk: spoločenské vedy, spoločenských vied
  sl: družbene vede, družboslovje
  sv: samhällsvetenskap
  see: science, sociology, political science, humanities, survey

sociology:
  bg: социология
  cs: sociologie, sociolog
  da: sociologi
  de: Soziologie
  el: κοινωνιολογία, κοινωνιολόγος
  en: sociology, sociologist
  es: sociología, sociólogo
  et: sotsioloogia
  fi: sosiologia
  fr: sociologie, sociologue
  ga: socheolaíocht, socheolaíochta
  hr: sociologija, sociolog, sociolozi
  hu: szociológia, szociológiai
  it: sociologia
  lt: sociologija
  lv: socioloģija
  mt: soċjoloġija
  nl: sociologie
  pl: socjologia
  pt: sociologia
  ro: sociologie
  sk: sociológia, sociológií
  sl: sociologija, sociolog
  sv: sociologi
  see: social sciences, political science
  broader: social sciences

humanities:
  bg: хуманитарни науки
  cs: humanitní vědy
  da: humaniora
  de: Geisteswissenschaften
  el: ανθρωπιστικές επιστήμες
  en: humanities, arts and humanities
  es: humanidades, ?letras
  et: humanitaarteadused
  fi: humanistiset tieteet
  fr: sciences humaines, SHS
  ga: daonnachtaí
  hr: humanističke znanosti
  hu: bölcsészettudomány, humán tudományok
  it: scienze umane, discipline umanistiche, lettere e filosofia
  lt: humanitariniai mokslai
  lv: humanitārās zinātnes
  mt: studji umanistiċi
  nl: geesteswetenschappen
  pl: nauki humanistyczne
  pt: humanidades, ?letras
  ro: științe umaniste, ?litere
  sk: humanitné vedy, humanitných vied
  sl: humanistika
  sv: humaniora
  see: social sciences, history, philosophy, digital humanities, science, philology
  see el: φιλόλογος
  see fr: lettres classiques
  see pt: filólogo

philosophy:
  bg: философия
  cs: filozofie
  da: filosofi
  de: Philosophie
  el: φιλοσοφία
  en: philosophy, philosopher
  es: filosofía, filosófico
  et: filosoofia
  fi: filosofia
  fr: philosophie
  ga: fealsúnacht
  hr: filozofija
  hu: filozófia, filozófiai
  it: filosofia
  lt: filosofija
  lv: filozofija
  mt: filosofija
  nl: filosofie
  pl: filozofia
  pt: filosofia
  ro: filosofie, filozofie
  sk: filozofia, filozofií
  sl: filozofija
  sv: filosofi
  see: humanities, digital humanities
  broader: humanities

digital humanities:
  bg: дигитална хуманитаристика
  cs: digital humanities
  da: digital humaniora
  de: Digital Humanities
  el: ψηφιακές ανθρωπιστικές επιστήμες
  en: digital humanities
  es: humanidades digitales
  et: digihumanitaaria
  fi: digitaaliset ihmistieteet
  fr: humanités numériques
  ga: daonnachtaí digiteacha
  hr: digitalna humanistika
  hu: digitális bölcsészet
  it: digital humanities
  lt: skaitmeninė humanitarika
  lv: digitālās humanitārās zinātnes
  mt: digital humanities
  nl: digital humanities
  pl: humanistyka cyfrowa
  pt: humanidades digitais
  ro: științe umaniste digitale
  sk: digital humanities
  sl: digitalna humanistika
  sv: digital humaniora
  see: humanities, philosophy
  broader: humanities

social services:
  bg: социални услуги, социални грижи, социално подпомагане дирекция
  cs: sociální služby, sociální práce, sociální pomoc, sociálka, sociálních služeb, sociálek
  da: socialforvaltning, socialt arbejde, socialcenter, socialcentre
  de: soziale Dienste, Sozialamt, Sozialarbeit, Sozialdienst
  el: κοινωνικές υπηρεσίες, κοινωνική εργασία, κοινωνική υπηρεσία
  en: social services, social care, social work
  es: servicios sociales, trabajo social
  et: sotsiaalteenused, sotsiaalhoolekanne, sotsiaaltöö, sotsiaalabi, hoolekanne
  fi: sosiaalipalvelut, sosiaalihuolto, sosiaalityö, sosiaalitoimisto, sossu
  fr: services sociaux, action sociale, travail social, CCAS
  ga: seirbhísí sóisialta, obair shóisialta
  hr: socijalne usluge, socijalna skrb, socijalni rad
  hu: szociális szolgáltatás, szociális ellátás, szociális munka, családsegítő, szociális iroda
  it: servizi sociali, assistenza sociale
  lt: socialinės paslaugos, socialinis darbas, socialinė pagalba
  lv: sociālie pakalpojumi, sociālais dienests, sociālais darbs, sociālā aprūpe
  mt: servizzi soċjali, ħidma soċjali
  nl: sociale diensten, maatschappelijk werk, sociaal domein, OCMW
  pl: usługi społeczne, pomoc społeczna, praca socjalna, MOPS, GOPS, opieka społeczna
  pt: serviços sociais, ação social, serviço social, assistência social
  ro: servicii sociale, asistență socială, serviciu social
  sk: sociálne služby, sociálna práca, sociálka, sociálnych služieb
  sl: socialne storitve, socialno varstvo, center za socialno delo, CSD, socialna služba
  sv: socialtjänst, socialt arbete, socialkontor
  see: social benefits, nursing care, disability, social worker, welfare office
  see bg: АСП, социален, социални
  see fi: hyvinvointialue
  see hr: HZSR
  see mt: FSWS, Appoġġ
  see nl: wmo
  see ro: DGASPC

social benefits:
  bg: социални помощи, социално подпомагане, ?обезщетение, целева помощ
  cs: sociální dávky, dávky, sociální podpora, sociálních dávek
  da: sociale overførsler, offentlig forsørgelse, overførselsindkomst, ydelse fra kommunen, sociale ydelser
  de: Sozialleistungen, Sozialhilfe
  el: κοινωνικά επιδόματα, επίδομα, κοινωνική πρόνοια
  en: social benefits, welfare, social assistance, ?benefits, welfare benefits, benefit payments
  es: prestaciones sociales, ayudas sociales, ?prestación
  et: sotsiaaltoetused, toetused, sotsiaaltoetus, vajaduspõhine toetus
  fi: sosiaalietuudet, sosiaaliturvaetuus, tuet Kelasta, etuudet, sosiaalituki
  fr: prestations sociales, aides sociales, allocation, aide sociale légale
  ga: sochair shóisialta, leas sóisialach, liúntas, liúntais, sochair, íocaíocht leasa
  hr: socijalna pomoć, socijalne naknade, socijala, socijalna davanja
  hu: szociális segély, szociális támogatás, segély, szociális juttatás, rendszeres támogatás
  it: prestazioni sociali, sussidi
  lt: socialinės išmokos, socialinė parama, pašalpa
  lv: sociālie pabalsti, sociālā palīdzība, pabalsts
  mt: benefiċċji soċjali, għajnuna soċjali, benefiċċji, allowances, sussidju soċjali
  nl: uitkering, sociale uitkeringen
  pl: świadczenia socjalne, zasiłek, świadczenia społeczne, zasiłki, świadczenia, socjal
  pt: prestações sociais, apoios sociais, subsídio social, prestação social
  ro: prestații sociale, ajutor social, beneficii sociale, ajutoare sociale, alocații
  sk: sociálne dávky, sociálna pomoc, dávky, sociálna podpora, sociálnych dávok
  sl: socialni prejemki, socialna pomoč, socialni transferji, socialna podpora, denarna pomoč
  sv: socialbidrag, bidrag från kommunen, soc-bidrag
  see: social services, social security, poverty, minimum income, care allowance, employment office, benefit recipients
  see cs: hmotná nouze
  see da: kontanthjælpsmodtager
  see el: ΟΠΕΚΑ
  see et: toimetulek
  see fi: Kela
  see fr: prime d'activité
  see lt: kompensacijos
  see lv: trūcīgas personas statuss
  see pt: complemento solidário
  see sk: hmotná núdza

minimum income:
  bg: гарантиран минимален доход
  cs: příspěvek na živobytí
  da: kontanthjælp, bistandshjælp
  de: Bürgergeld, Grundsicherung, Hartz IV, Mindestsicherung, Bürgergeldempfänger
  el: ελάχιστο εγγυημένο εισόδημα, ΚΕΑ
  en: income support, minimum income benefit, minimum income, basic income support
  es: renta mínima, ingreso mínimo vital, IMV, renta garantizada
  et: toimetulekutoetus, toimetulekutoetused
  fi: toimeentulotuki
  fr: RSA, minima sociaux, revenu minimum
  ga: tacaíocht ioncaim
  hr: zajamčena minimalna naknada, ZMN
  hu: minimumjövedelem
  it: reddito minimo, reddito di cittadinanza, assegno di inclusione, reddito di inclusione, RdC
  lt: socialinė pašalpa
  lv: GMI
  mt: introjtu minimu
  nl: bijstand, bijstandsuitkering, leefloon, leefloners
  pl: dochód minimalny, dochód gwarantowany
  pt: rendimento social de inserção, RSI
  ro: venit minim, VMI
  sk: dávka v hmotnej núdzi
  sl: denarna socialna pomoč
  sv: försörjningsstöd, ekonomiskt bistånd
  see: social benefits
  see pl: zasiłek stały
  broader: social benefits

social security:
  bg: социално осигуряване, социална сигурност
  cs: sociální zabezpečení, sociální pojištění
  da: social sikring, socialforsikring
  de: Sozialversicherung, soziale Sicherung
  el: κοινωνική ασφάλιση
  en: social security, social insurance, social protection, national insurance
  es: seguridad social, protección social
  et: sotsiaalkindlustus, sotsiaalkaitse, sotsiaalkindlustused
  fi: sosiaaliturva, sosiaalivakuutus, sosiaalivakuutuksen
  fr: sécurité sociale, protection sociale, sécu
  ga: slándáil shóisialta, árachas sóisialta, ÁSPC, PRSI
  hr: socijalna sigurnost, socijalno osiguranje
  hu: szociális biztonság, szociális védelem, ?társadalombiztosítás
  it: previdenza sociale, sicurezza sociale, previdenza
  lt: socialinė apsauga, socialinis draudimas
  lv: sociālā apdrošināšana, sociālais nodrošinājums, sociālā aizsardzība
  mt: sigurtà soċjali, protezzjoni soċjali, NI
  nl: sociale zekerheid, sociale verzekering, sociale bescherming
  pl: ubezpieczenia społeczne, zabezpieczenie społeczne
  pt: segurança social, proteção social, previdência social
  ro: securitate socială, asigurări sociale, protecție socială, asigurare socială
  sk: sociálne zabezpečenie, sociálne poistenie
  sl: socialna varnost, socialno zavarovanje, socialna zaščita
  sv: socialförsäkring, social trygghet
  see: pension, social benefits, social contributions
  see bg: НОИ
  see cs: ČSSZ
  see de: Sozialversicherungsnummer, SV-Nummer
  see el: ΕΦΚΑ, ΙΚΑ, ΑΜΚΑ, ένσημα
  see es: vida laboral, INSS
  see et: sotsiaalkindlustusamet, sotsiaalmaks, sotsiaalkindlustusameti, sotsiaalmaksu
  see fr: URSSAF, CPAM
  see it: INPS, contributi INPS
  see lt: sodra
  see lv: VSAA
  see mt: bolla
  see pl: ZUS
  see pt: TSU, Segurança Social Direta, INSS
  see ro: CASS
  see sk: sociálna poisťovňa
  see sv: försäkringskassan

pension:
  bg: пенсия, пенсиониране, пенсионен, пенсионни
  cs: důchod, penze, starobní důchod, důchodový
  da: pension, folkepension
  de: Rente, Pension, Rentenversicherung, Altersrente, Ruhestand
  el: σύνταξη, συνταξιοδότηση, συνταξιοδοτικός
  en: pension, retirement, old-age pension, state pension
  es: pensión, jubilación
  et: pension, vanaduspension
  fi: eläke, vanhuuseläke, kansaneläke
  fr: pension de retraite, retraite
  ga: pinsean, dul ar scor, pinsin
  hr: mirovina, penzija, starosna mirovina
  hu: nyugdíj, nyugdíjba menni, öregségi nyugdíj
  it: pensione, pensionamento, andare in pensione
  lt: pensija
  lv: pensija
  mt: pensjoni, irtirar
  nl: pensioen, AOW, met pensioen
  pl: emerytura, ?renta, emerytalny
  pt: pensão de reforma, ?reforma, aposentação, pensões, aposentadoria
  ro: pensie, pensionare, pensii de stat
  sk: dôchodok, penzia, dôchodku, starobný dôchodok
  sl: pokojnina, upokojitev, starostna pokojnina, upokojitve
  sv: pension, ålderspension, gå i pension
  see: social security, older people, retirement age, pensioner, old-age pension
  see fr: caisse de retraite
  see hr: HZMO
  see ro: casa de pensii
  see sl: ZPIZ

pensioner:
  bg: пенсионер
  cs: důchodce
  da: pensionist
  de: Rentner, Rentnerinnen, Rentnerin, Pensionisten, Rentenempfänger, Rentnerzahl
  el: συνταξιούχος
  en: pensioner, retiree, retired people
  es: pensionista, jubilado
  et: pensionär
  fi: eläkeläinen, eläkeläisen
  fr: personne retraitée, retraités, retraité
  ga: pinsinéir, pinsinéirí
  hr: umirovljenik, umirovljenici
  hu: nyugdíjas
  it: pensionato, pensionati
  lt: pensininkas
  lv: pensionārs
  mt: pensjonant
  nl: gepensioneerde, gepensioneerden
  pl: emeryt, emeryci
  pt: pensionista
  ro: pensionar
  sk: dôchodca, dôchodcovia
  sl: upokojenec, upokojenci
  sv: pensionär, pensionärer
  see: pension, disability pension, older people, retirement age, new pensions

disability:
  bg: увреждане, хора с увреждания, инвалидност, инвалид, хора с инвалидност, инвалиден
  cs: zdravotní postižení, osoba s postižením, invalidita, postižení, invalida, handicap
  da: handicap, funktionsnedsættelse, handicappede, invalid
  de: Behinderung, Menschen mit Behinderung, behindert
  el: αναπηρία, άτομα με αναπηρία, ΑΜΕΑ, αναπηρίες
  en: disability, disabled people, people with disabilities, handicap
  es: discapacidad, personas con discapacidad, discapacitado, minusvalía, invalidez, minusválidos
  et: puue, puudega inimesed, invaliid, puuded
  fi: vammaisuus, vammaiset, vammainen, invalidi, vammaisuuden
  fr: handicap, personnes handicapées, invalidité
  ga: míchumas, daoine faoi mhíchumas, míchumais, daoine míchumasaithe
  hr: invaliditet, osobe s invaliditetom, invalid, hendikep
  hu: fogyatékosság, fogyatékos személyek, rokkantság, fogyatékos, rokkant, fogyatékkal élő
  it: disabilità, persone con disabilità, invalidità, handicap
  lt: negalia, neįgalumas, žmonės su negalia, neįgalieji, invalidas
  lv: invaliditāte, cilvēki ar invaliditāti, invalīds
  mt: diżabilità, persuni b'diżabilità, diżabbiltà
  nl: handicap, ?beperking, mensen met een beperking, gehandicapt, invalide
  pl: niepełnosprawność, osoby niepełnosprawne, niepełnosprawni, inwalida
  pt: deficiência, pessoas com deficiência, deficiente, invalidez, incapacidade
  ro: dizabilitate, persoane cu dizabilități, handicap, persoană cu handicap, invaliditate
  sk: zdravotné postihnutie, osoby so zdravotným postihnutím, invalidita, postihnutie, invalid, ZŤP
  sl: invalidnost, invalidi, osebe z invalidnostjo, hendikep
  sv: funktionsnedsättning, funktionshinder, handikapp, funktionshindrad, funktionsvariation
  see: accessibility, severe disability, disability card, disability benefit, social services, disability pension, reduced mobility
  see bg: ТЕЛК
  see cs: ZTP
  see de: Inklusion
  see et: töövõime hindamine, töövõimetoetus, töövõimetoetused
  see fi: vammaispalvelut
  see fr: MDPH
  see it: legge 104
  see lv: VDEĀVK
  see mt: CRPD
  see pt: atestado multiusos
  see sv: LSS

accessibility:
  bg: достъпност, достъпна среда, достъп за инвалиди, достъпен, достъпни
  cs: bezbariérovost, bezbariérový přístup, přístupnost, bezbariérový, pro vozíčkáře
  da: tilgængelighed, handicapvenlig, kørestolsadgang, kørestolsvenlig
  de: Barrierefreiheit, barrierefrei, rollstuhlgerecht, behindertengerecht, stufenlos
  el: προσβασιμότητα, προσβάσιμος, πρόσβαση ΑμεΑ
  en: accessibility, wheelchair accessible, barrier-free, step-free
  es: accesibilidad, accesible, barreras arquitectónicas
  et: ligipääsetavus, ligipääs
  fi: esteettömyys, saavutettavuus, esteetön, esteetön kulku, esteettömyyden, saavutettavuuden
  fr: accessibilité, accessible PMR, accès fauteuil roulant, accessible handicapés
  ga: inrochtaineacht, inrochtana
  hr: pristupačnost, pristup za invalide, pristup kolicima, pristupačan
  hu: akadálymentesség, akadálymentesítés, akadálymentes
  it: accessibilità, barriere architettoniche, accessibile, accessibile ai disabili
  lt: prieinamumas, pritaikymas neįgaliesiems, pritaikyta neįgaliesiems
  lv: piekļūstamība, vides pieejamība, pieejama vide
  mt: aċċessibbiltà, aċċessibbli
  nl: toegankelijkheid, rolstoeltoegankelijk, drempelvrij, rolstoelvriendelijk
  pl: dostępność architektoniczna, dla niepełnosprawnych, dostępny dla wózków, dostępność
  pt: acessibilidade, acessível, acessíveis, barreiras arquitetónicas, acesso para deficientes
  ro: accesibilitate, accesibil, acces persoane cu dizabilități
  sk: bezbariérovosť, bezbariérový prístup, prístupnosť, bezbariérový
  sl: dostopnost, dostop za invalide, dostop za vozičke, brez ovir
  sv: tillgänglighetsanpassning, rullstolsanpassad, tillgänglig för rullstol, handikappanpassad
  see: disability, wheelchair, reduced mobility, digital accessibility, ramp, wheelchair user, wheelchair ramp
  see pl: podjazd
  see ro: rampe pentru persoane

older people:
  bg: възрастни хора, стари хора, стари, трета възраст
  cs: senioři, senior, starší lidé, staří lidé
  da: ældre, seniorer, gamle mennesker, ældre borgere
  de: Senioren, ältere Menschen, Seniorin, Seniorenanteil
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
  see: nursing care, pension, pensioner
  see bg: възрастни

homelessness:
  bg: бездомност, бездомни хора, бездомник, бездомни
  cs: bezdomovectví, lidé bez domova, bezdomovec, bezdomovci
  da: hjemløshed, hjemløse, hjemløs
  de: Obdachlosigkeit, Wohnungslosigkeit, Wohnungslose, Obdachlose
  el: αστεγία, άστεγοι
  en: homelessness, homeless people, rough sleepers
  es: sinhogarismo, personas sin hogar, sintecho, sin techo
  et: kodutus, kodutud
  fi: asunnottomuus, asunnottomat, asunnoton, koditon, asunnottomuuden, kodittoman
  fr: sans abri, sans domicile fixe, SDF
  ga: easpa dídine, daoine gan dídean, gan dídean
  hr: beskućništvo, beskućnici, beskućnik
  hu: hajléktalanság, hajléktalan, hajléktalanok
  it: senzatetto, senza fissa dimora, clochard, barbone, senza dimora
  lt: benamystė, benamiai
  lv: bezpajumtniecība, bezpajumtnieki
  mt: persuni bla dar, nuqqas ta' dar, homeless
  nl: dakloosheid, dakloos, thuisloos, daklozen, thuislozen
  pl: bezdomność, osoby bezdomne, bezdomni
  pt: sem abrigo, pessoas sem abrigo, morador de rua
  ro: persoane fără adăpost, oamenii străzii, oameni fără adăpost, om al străzii
  sk: bezdomovectvo, ľudia bez domova, bezdomovec, bezdomovci
  sl: brezdomstvo, brezdomci, brezdomec
  sv: hemlöshet, hemlösa, hemlös, uteliggare, bostadslösa
  see: poverty, social housing, homeless shelter
  see bg: кризисен център
  see es: indigentes
  see fr: 115
  see pt: desalojados

homeless shelter:
  bg: приют за бездомни
  cs: azylový dům, noclehárna, nocleháren
  da: herberg, hjemløseherberg
  de: Obdachlosenunterkunft, Obdachlosenheim, Notschlafstelle, Notübernachtung
  el: υπνωτήριο
  en: homeless shelter, night shelter
  es: albergue social, albergue para personas sin hogar, albergues sin techo, albergue nocturno
  et: öömaja
  fi: ensisuoja
  fr: hébergement d'urgence, centre d'hébergement
  ga: brú do dhaoine gan dídean
  hr: prihvatilište
  hu: hajléktalanszálló
  it: ?dormitorio, accoglienza senza dimora, strutture senza dimora, dormitorio pubblico, dormitori
  lt: nakvynės namai
  lv: patversme, naktspatversme
  mt: shelter għal persuni
  nl: daklozenopvang, maatschappelijke opvang, nachtopvang
  pl: noclegownia, schronisko dla bezdomnych
  pt: albergue para sem-abrigo
  ro: adăpost de noapte
  sk: nocľaháreň, nocľahárne
  sl: zavetišče za brezdomce
  sv: härbärge
  see: homelessness

child protection:
  bg: закрила на детето
  cs: ochrana dětí
  da: børnebeskyttelse
  de: Kinderschutz, Jugendhilfe
  el: παιδική προστασία
  en: child protection, child welfare
  es: protección de menores
  et: lastekaitse
  fi: lastensuojelu
  fr: protection de l'enfance, aide sociale à l'enfance, ASE, enfance en danger
  ga: cosaint leanaí
  hr: zaštita djece
  hu: gyermekvédelem, gyermekvédelmi
  it: tutela dei minori
  lt: vaiko teisių apsauga
  lv: bērnu tiesību aizsardzība
  mt: protezzjoni tat-tfal
  nl: jeugdzorg, kinderbescherming, jeugdhulp
  pl: ochrona dzieci
  pt: proteção de crianças, crianças em risco
  ro: protecția copilului
  sk: ochrana detí
  sl: zaščita otrok
  sv: barnskydd
  see: social services, foster care, child adoption, children's home, child, children in care, orphan, youth welfare
  broader: social services
  see cs: OSPOD
  see da: underretning
  see et: lastekaitsespetsialist
  see fi: huostaanotto, lastensuojeluilmoitus
  see ga: Tusla
  see hu: gyámhivatal
  see lv: bāriņtiesa
  see mt: trabi abbandunati
  see pt: CPCJ
  see ro: copii abandonați
  see sv: orosanmälan

foster care:
  bg: приемна грижа, приемно семейство
  cs: pěstounská péče, pěstouni
  da: plejefamilie, plejebarn, plejebørn
  de: Pflegefamilie, Pflegekinder, Pflegeeltern, Vollzeitpflege
  el: αναδοχή, αναδοχή παιδιών
  en: foster care, foster parents, foster family, foster children
  es: acogimiento familiar, familia de acogida, acogida de menores
  et: hoolduspere, kasupere
  fi: sijaishuolto, sijaisperhe, sijaishuollon
  fr: famille d'accueil, placement familial
  ga: cúram altrama
  hr: udomiteljstvo, udomitelji
  hu: nevelőszülő
  it: affidamento familiare, affido
  lt: ?globa, vaiko globa
  lv: audžuģimene
  mt: fostering, fosters, foster care
  nl: pleegzorg, pleegkinderen, pleeggezin
  pl: piecza zastępcza, rodzina zastępcza, rodziny zastępcze
  pt: acolhimento familiar, família de acolhimento
  ro: asistență maternală, ?plasament
  sk: pestúnska starostlivosť, pestúni
  sl: rejništvo, rejnik
  sv: familjehem, fosterhem, fosterbarn
  see: child protection, youth welfare, child adoption, children's home, children in care
  broader: child protection

child adoption:
  bg: осиновяване, осиновявам
  cs: adopce, adoptovat
  da: adoption, adoptere
  de: Adoption, adoptieren
  el: υιοθεσία
  en: adoption, adopt a child
  es: adopción, adoptar
  et: lapsendamine, lapsendama, lapsendamise
  fi: adoptio, adoptoida
  fr: adoption
  ga: uchtáil, uchtaigh, uchtála, uchtú, uchtaithe
  hr: posvojenje, posvojiti, usvajanje
  hu: örökbefogadás, örökbe fogadni
  it: ?adozione, ?adottare
  lt: įvaikinimas, įvaikinti
  lv: adopcija, adoptēt
  mt: adozzjoni, addotta
  nl: adoptie, adopteren
  pl: adopcja, adoptować
  pt: adoção, adotar
  ro: adopție
  sk: adopcia, adoptovať, adopcií
  sl: posvojitev, posvojitve
  sv: adoption, adoptera
  see: child protection, family law, foster care, children's home, divorce, alimony, child custody, child maintenance

volunteering:
  bg: доброволчество, доброволец, доброволци, доброволен, доброволческа кауза, доброволни
  cs: dobrovolnictví, dobrovolník, dobrovolníci, dobrovolný
  da: frivilligt arbejde, frivillig, blive frivillig
  de: Ehrenamt, Freiwilligenarbeit, Freiwillige, bürgerschaftliches Engagement, freiwillig helfen, Ehrenamtliche
  el: εθελοντισμός, εθελοντής, εθελοντικός, εθελοντική εργασία
  en: volunteering, volunteer, voluntary work, charity work
  es: voluntariado, voluntario, hacer voluntariado, voluntarios
  et: vabatahtlik tegevus, vabatahtlik
  fi: vapaaehtoistyö, vapaaehtoinen, vapaaehtoiset, vapaaehtoistoiminta
  fr: bénévolat, bénévole, volontariat, volontaire, faire du bénévolat
  ga: obair dheonach, oibrí deonach, oibrithe deonacha, deonach, saorálaithe
  hr: volontiranje, volonter, volontirati, dobrovoljac, dobrovoljca
  hu: önkéntesség, önkéntes, önkéntes munka, önkénteskedés
  it: volontariato, volontario, fare volontariato
  lt: savanorystė, savanoris
  lv: brīvprātīgais darbs, brīvprātīgais, brīvprātīgie
  mt: volontarjat, voluntier
  nl: vrijwilligerswerk, vrijwilliger, vrijwillig
  pl: wolontariat, wolontariusz
  pt: voluntariado, voluntário, fazer voluntariado
  ro: voluntariat, voluntar, fac voluntariat
  sk: dobrovoľníctvo, dobrovoľník, dobrovoľníci, dobrovoľný
  sl: prostovoljstvo, prostovoljec, prostovoljci, prostovoljno
  sv: volontärarbete, ideellt arbete, volontär, frivilligarbete, frivilliga, volontärer
  see: association, voluntary service
  see cs: pomáhat
  see da: frivilligcenter, frivilligcentre
  see fi: talkoot
  see pl: pomagać
  see sk: pomáhať
  see sl: pomagati

association:
  bg: сдружение, асоциация, сдружения
  cs: spolek, spolky
  da: forening, frivillig organisation, foreningsliv
  de: Verein, ?Verband, gemeinnütziger Verein
  el: σύλλογος, σωματείο
  en: ?association, voluntary organisation
  es: asociación, asociaciones, entidades sociales, entidades ciudadanas
  et: mittetulundusühing, MTÜ, ühing, selts
  fi: yhdistys, järjestö, yhdistykset, ?seura
  fr: ?association, association loi 1901, loi 1901
  ga: cumann, cumainn
  hr: udruga
  hu: egyesület, egyesületek
  it: ?associazione, associazionismo, organizzazioni di volontariato, associazioni di volontariato
  lt: asociacija, draugija
  lv: biedrība
  mt: għaqda, assoċjazzjoni
  nl: vereniging, vzw
  pl: stowarzyszenie
  pt: associação, associações
  ro: asociație, asociații
  sk: občianske združenie, združenie
  sl: društvo, društev
  sv: förening, ideell organisation, ideella föreningar
  see: volunteering, NGO, foundation, non-profit, philanthropy, register of associations
  see bg: благотворителна организация
  see da: velgørende forening
  see el: οργάνωση
  see ga: carthanas, carthanais, eagraíochtaí, eagraíocht
  see hr: humanitarna organizacija
  see it: associazioni di promozione sociale
  see mt: organizzazzjoni
  see pl: OPP, instytucja charytatywna
  see pt: IPSS
  see sl: humanitarna organizacija

NGO:
  bg: неправителствена организация, НПО
  cs: nevládní organizace, NNO
  da: NGO
  de: NGO, Nichtregierungsorganisation
  el: μη κυβερνητική οργάνωση, ΜΚΟ, ΜΚΟ οργάνωση
  en: NGO, NGOs, non-governmental organisation
  es: ONG, ONGs
  et: vabaühendus
  fi: kansalaisjärjestö
  fr: ONG
  ga: eagraíocht neamhrialtasach
  hr: nevladina organizacija
  hu: civil szervezet, civil szervezetek, civilek
  it: ONG
  lt: nevyriausybinė organizacija, NVO
  lv: nevalstiskā organizācija, NVO
  mt: għaqda mhux governattiva, NGO, NGOs
  nl: ngo
  pl: organizacja pozarządowa, NGO
  pt: ONG, ONGs
  ro: ONG, organizație neguvernamentală, ONG-uri, organizații neguvernamentale
  sk: mimovládna organizácia, mimovládka
  sl: nevladna organizacija, NVO
  sv: icke-statlig organisation
  see: association, foundation, non-profit, philanthropy
  broader: non-profit

foundation:
  bg: фондация
  cs: nadace, nadační
  da: almennyttig fond
  de: Stiftung
  el: ?ίδρυμα
  en: ?foundation
  es: fundación
  et: sihtasutus
  fi: säätiö
  fr: fondation
  ga: fondúireacht
  hr: zaklada
  hu: alapítvány
  it: fondazione
  lt: labdaros fondas
  lv: nodibinājums, ?fonds
  mt: fondazzjoni
  nl: stichting
  pl: fundacja
  pt: fundação, fundações
  ro: fundație
  sk: nadácia
  sl: ?ustanova, fundacija
  sv: stiftelse
  see: association, NGO, non-profit, philanthropy

gender equality:
  bg: равенство между половете, равнопоставеност, равноправие
  cs: rovnost pohlaví, genderová rovnost, rovnoprávnost, rovnost žen
  da: ligestilling, kønsligestilling, ligestillet, ligeret
  de: Gleichstellung, Gleichberechtigung
  el: ισότητα των φύλων, έμφυλη ισότητα
  en: gender equality, ?equality
  es: igualdad de género, ?igualdad, igualdad entre hombres
  et: sooline võrdõiguslikkus, võrdõiguslikkus, soolõime
  fi: sukupuolten tasa-arvo, tasa-arvo, tasa-arvoinen, tasa-arvoisen
  fr: égalité femmes-hommes, égalité des sexes, parité, égalité hommes-femmes
  ga: comhionannas inscne, comhionannas, comhionannais
  hr: rodna ravnopravnost, ravnopravnost spolova, ravnopravnost
  hu: nemek közötti egyenlőség, nemek egyenlősége
  it: parità di genere, uguaglianza di genere, ?parità, uguaglianza uomo donna
  lt: lyčių lygybė, lygybė
  lv: dzimumu līdztiesība
  mt: ugwaljanza bejn is-sessi, ugwaljanza
  nl: gendergelijkheid, emancipatie, gelijkheid man vrouw, vrouwenemancipatie
  pl: równość płci, równouprawnienie, równość
  pt: igualdade de género, ?igualdade, igualdade entre homens
  ro: egalitate de gen, egalitate între sexe
  sk: rodová rovnosť, rovnoprávnosť
  sl: enakost spolov, enakopravnost
  sv: jämställdhet
  see: discrimination, equal opportunities, feminism, sex, sexism
  see da: køn
  see de: Gender, Gleichstellungsbeauftragte, Frauenquote
  see en: women's rights
  see et: võrdne kohtlemine
  see fi: naisten asema
  see hu: egyenlő bánásmód
  see nl: gender
  see pl: parytet
  see pt: machismo
  see sv: könsfördelning, genus

equal opportunities:
  bg: равни възможности
  cs: rovné příležitosti
  da: chancelighed
  de: Chancengleichheit
  el: ίσες ευκαιρίες
  en: equal opportunities
  es: igualdad de oportunidades
  et: võrdsed võimalused
  fi: yhtäläiset mahdollisuudet
  fr: égalité des chances
  ga: comhdheiseanna
  hr: jednake mogućnosti
  hu: esélyegyenlőség
  it: pari opportunità
  lt: lygios galimybės
  lv: vienlīdzīgas iespējas
  mt: opportunitajiet indaqs
  nl: gelijke kansen
  pl: równe szanse
  pt: igualdade de oportunidades
  ro: egalitate de șanse
  sk: rovnosť príležitostí
  sl: enake možnosti
  sv: lika möjligheter
  see: gender equality, feminism

feminism:
  bg: феминизъм
  cs: feminismus
  da: feminisme
  de: Feminismus
  el: φεμινισμός
  en: feminism
  es: feminismo
  et: feminism
  fi: feminismi
  fr: féminisme
  ga: feimineachas
  hr: feminizam
  hu: feminizmus
  it: femminismo
  lt: feminizmas
  lv: feminisms
  mt: femminiżmu
  nl: feminisme
  pl: feminizm
  pt: feminismo
  ro: feminism
  sk: feminizmus
  sl: feminizem
  sv: feminism
  see: gender equality, equal opportunities

discrimination:
  bg: дискриминация, дискриминационен, дискриминационни
  cs: diskriminace, diskriminační
  da: diskrimination, forskelsbehandling, diskriminere
  de: Diskriminierung, Antidiskriminierung, diskriminiert
  el: διακρίσεις
  en: discrimination, anti-discrimination
  es: discriminación, discriminaciones
  et: diskrimineerimine, diskrimineerimise
  fi: syrjintä, syrjiä, syrjivä
  fr: discrimination, lutte contre les discriminations
  ga: idirdhealú, idirdhealaithe
  hr: diskriminacija, diskriminirati
  hu: diszkrimináció, hátrányos megkülönböztetés, megkülönböztetés
  it: discriminazione
  lt: diskriminacija
  lv: diskriminācija
  mt: diskriminazzjoni
  nl: discriminatie, discrimineren
  pl: dyskryminacja, dyskryminować
  pt: discriminação, discriminações
  ro: discriminare
  sk: diskriminácia, diskriminačný, diskriminácií
  sl: diskriminacija, diskriminirati
  sv: diskriminering, diskriminera
  see: gender equality, minority, racism, antisemitism, xenophobia
  see et: ahistamine, ahistamise
  see fi: yhdenvertaisuus, yhdenvertaisuuden
  see nl: gelijke behandeling
  see pl: nietolerancja
  see ro: CNCD

racism:
  bg: расизъм, расист
  cs: rasismus, rasista
  da: racisme, racist
  de: Rassismus, Rassist
  el: ρατσισμός, ρατσιστικός
  en: racism, racist
  es: racismo, racista
  et: rassism
  fi: rasismi, rasisti
  fr: racisme, raciste
  ga: ciníochas, ciníochais
  hr: rasizam, rasist
  hu: rasszizmus, rasszista
  it: razzismo, razzista
  lt: rasizmas
  lv: rasisms
  mt: razziżmu
  nl: racisme, racist
  pl: rasizm, rasistowski, rasistowskiego
  pt: racismo, racista
  ro: rasism, rasist
  sk: rasizmus, rasista
  sl: rasizem, rasist
  sv: rasism, rasist
  see: discrimination, xenophobia
  broader: discrimination

minority:
  bg: малцинство
  cs: národnostní menšina, menšina, národnostní
  da: mindretal, minoritet, etnisk minoritet
  de: Minderheit, Minderheiten
  el: μειονότητα
  en: minority, ethnic minorities, minorities
  es: minoría, minoría étnica
  et: vähemusrahvus, rahvusvähemus
  fi: vähemmistö
  fr: minorité
  ga: mionlach
  hr: nacionalna manjina, manjina
  hu: kisebbség, nemzetiség
  it: minoranza, minoranze
  lt: tautinė mažuma, mažuma
  lv: minoritāte, mazākumtautība
  mt: minoranza
  nl: minderheid, minderheden
  pl: mniejszość narodowa, mniejszość etniczna, mniejszość
  pt: minoria, minoria étnica
  ro: minoritate, minorități naționale, minorități etnice
  sk: národnostná menšina, menšina, národnostný
  sl: manjšina, narodna manjšina
  sv: minoritet, nationell minoritet
  see: discrimination, population, Roma people, ethnic group, ethnic minority, ethnicity
  see ga: an lucht siúil
  see it: minoranza linguistica
  see ro: rom

ethnic group:
  bg: етническа група, етнически
  cs: etnická skupina
  da: etnisk gruppe
  de: ethnische Gruppe
  el: εθνοτική ομάδα
  en: ethnic group, ethnicity
  es: grupo étnico
  et: ?rahvus
  fi: etninen ryhmä
  fr: groupe ethnique
  ga: grúpa eitneach
  hr: etnička skupina
  hu: etnikai csoport
  it: gruppo etnico
  lt: tautybė
  lv: etniskā piederība
  mt: grupp etniku
  nl: etnische groep, etniciteit
  pl: grupa etniczna
  pt: grupo étnico
  ro: etnie
  sk: národnosť
  sl: narodnost
  sv: etnisk grupp
  see: minority, ethnic minority, Roma people, ethnicity

domestic violence:
  bg: домашно насилие, насилие в семейството
  cs: domácí násilí, násilí v rodině
  da: vold i hjemmet, partnervold
  de: häusliche Gewalt
  el: ενδοοικογενειακή βία
  en: domestic violence, domestic abuse
  es: violencia doméstica, maltrato, malos tratos
  et: perevägivald, lähisuhtevägivald, perevägivalla, lähisuhtevägivalla
  fi: lähisuhdeväkivalta, perheväkivalta, lähisuhdeväkivallan, perheväkivallan
  fr: violence conjugale, violence domestique, violences familiales
  ga: foréigean baile, foréigean teaghlaigh, mí-úsáid teaghlaigh
  hr: nasilje u obitelji, obiteljsko nasilje
  hu: családon belüli erőszak
  it: violenza domestica, maltrattamenti, violenza in famiglia
  lt: smurtas artimoje aplinkoje, smurtas šeimoje
  lv: vardarbība ģimenē
  mt: vjolenza domestika, abbuż domestiku
  nl: huiselijk geweld, partnergeweld
  pl: przemoc domowa, przemoc w rodzinie
  pt: violência doméstica, maus-tratos, violência conjugal
  ro: violență domestică, violență în familie, abuz în familie
  sk: domáce násilie, násilie v rodine
  sl: nasilje v družini, družinsko nasilje
  sv: våld i nära relationer, partnervåld
  see: crime, social services, women's shelter, violence against women, violence
  see cs: týrání
  see el: κακοποίηση
  see es: 016
  see fr: 3919
  see it: 1522
  see pl: niebieska karta
  see pt: vítima de violência
  see sk: týranie
  broader: violence

violence against women:
  bg: насилие над жени
  cs: násilí na ženách
  da: vold mod kvinder
  de: Gewalt gegen Frauen, geschlechtsspezifische Gewalt
  el: έμφυλη βία, κακοποίηση γυναικών
  en: violence against women, gender-based violence, abused women, gender violence
  es: violencia de género, violencia machista, violencia contra la mujer, mujeres maltratadas
  et: naistevastane vägivald
  fi: naisiin kohdistuva väkivalta
  fr: violences faites aux femmes, femme battue
  ga: foréigean in aghaidh na mban
  hr: nasilje nad ženama
  hu: nők elleni erőszak
  it: violenza di genere, violenza sulle donne
  lt: smurtas prieš moteris
  lv: vardarbība pret sievietēm
  mt: vjolenza fuq in-nisa
  nl: geweld tegen vrouwen, gendergerelateerd geweld
  pl: przemoc wobec kobiet
  pt: violência de género, violência contra mulheres
  ro: violență împotriva femeilor, femei abuzate
  sk: násilie na ženách
  sl: nasilje nad ženskami
  sv: kvinnofrid, våld mot kvinnor
  see: domestic violence, violence, women's shelter
  broader: violence

prison:
  bg: затвор, затворнически
  cs: věznice, vězení, věznění, kriminál
  da: fængsel, fængsler, arresthus, kriminalforsorg
  de: Gefängnis, Justizvollzugsanstalt, Strafvollzug, JVA, Haft, Haftanstalten
  el: φυλακή, σωφρονιστικό κατάστημα
  en: prison, jail
  es: prisión, cárcel, centro penitenciario, penitenciario
  et: vangla
  fi: vankila
  fr: prison, établissement pénitentiaire, carcéral
  ga: príosún, príosúin
  hr: zatvor, kaznionica, zatvorski
  hu: börtön, büntetés-végrehajtás, börtönök, fogház
  it: carcere, istituto penitenziario, carceri, prigione, penitenziario
  lt: kalėjimas, įkalinimo įstaiga
  lv: cietums, ieslodzījuma vieta
  mt: ħabs
  nl: gevangenis, penitentiaire inrichting, gevangenissen
  pl: więzienie, zakład karny, areszt, więzienny
  pt: prisão, estabelecimento prisional, prisões
  ro: închisoare, penitenciar, închisori, pușcărie
  sk: väzenie, väznica, basa, väzenský
  sl: zapor, kaznilnica
  sv: fängelse, kriminalvård, anstalt, häkte
  see: crime, police, prisoner
  see mt: Kordin

prisoner:
  bg: затворник, затворници
  cs: vězeň, vězni
  da: ?indsat, fange
  de: Häftling, Gefangene, Strafgefangene
  el: κρατούμενος
  en: prisoner, inmates, inmate
  es: preso, presos, reclusos, recluso, población reclusa
  et: kinnipeetav, vang
  fi: vanki, vangit
  fr: détenu, prisonnier, détenus, population carcérale
  ga: príosúnach, príosúnaigh
  hr: zatvorenik, zatvorenici
  hu: fogvatartott, rab
  it: detenuto
  lt: kalinys
  lv: ieslodzītais, ieslodzītie
  mt: priġunier
  nl: gedetineerde, gevangenen
  pl: więzień, więźniowie, więźnia, osadzeni
  pt: recluso, presos
  ro: deținut
  sk: väzeň, väzni
  sl: zapornik
  sv: intagen
  see: prison

strategy:
  bg: стратегия, план за развитие, стратегически
  cs: strategie, strategický plán, koncepce, strategický, koncepce rozvoje
  da: strategi, strategisk
  de: Strategie, ?Konzept
  el: στρατηγική, στρατηγικό σχέδιο
  en: strategy, strategic
  es: estrategia, plan estratégico, estratégico
  et: strateegia, arengukava
  fi: strategia, strategiat, strateginen, strategisen
  fr: stratégie
  ga: straitéis, straitéisí
  hr: strategija, strateški
  hu: stratégia, stratégiák, koncepció
  it: strategia
  lt: strategija, strateginis planas
  lv: stratēģija
  mt: strateġija
  nl: strategie, beleidsplan, strategisch, visiedocument
  pl: strategia, strategiczny
  pt: estratégia
  ro: strategie
  sk: stratégia, strategický, koncepcia, stratégií
  sl: strategija, strateški
  sv: strategi, strategisk plan
  see: government, municipality, action plan, public policy

action plan:
  bg: план за действие
  cs: akční plán
  da: handlingsplan
  de: Aktionsplan
  el: σχέδιο δράσης
  en: action plan, roadmap
  es: plan de acción, hoja de ruta
  et: tegevuskava
  fi: toimintasuunnitelma, toimenpideohjelma
  fr: plan d'action
  ga: plean gníomhaíochta
  hr: akcijski plan
  hu: cselekvési terv, akcióterv
  it: piano d'azione
  lt: veiksmų planas
  lv: rīcības plāns
  mt: pjan ta' azzjoni
  nl: actieplan
  pl: plan działania
  pt: plano de ação
  ro: plan de acțiune, planuri de acțiune, foaie de parcurs
  sk: akčný plán
  sl: akcijski načrt
  sv: handlingsplan
  see: strategy, public policy

public policy:
  bg: ?политика
  cs: veřejná politika
  da: ?politik
  de: ?Politik
  el: ?πολιτική
  en: ?policy, public policy
  es: ?política, políticas públicas
  et: avalik poliitika
  fi: politiikka
  fr: politique publique
  ga: beartas, beartais
  hr: ?politika
  hu: szakpolitika, szakpolitikai
  it: ?politica
  lt: ?politika
  lv: ?politika
  mt: ?politika
  nl: beleid, beleidsnota
  pl: ?polityka
  pt: ?política, políticas públicas
  ro: politică, politici publice
  sk: ?politika
  sl: ?politika
  sv: policy, ?politik
  see: strategy, action plan

public audit:
  bg: сметна палата, одит на публични средства
  cs: nejvyšší kontrolní úřad, NKÚ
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
  see cs: kontrolní činnost
  broader: audit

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
  pt: área de influência da escola
  ro: circumscripție școlară
  sk: školský obvod, spádová škola
  sl: šolski okoliš
  sv: upptagningsområde för skola, skolområde
  see: school, primary school, school enrolment
  see pt: agrupamento de escolas

research infrastructure:
  bg: научна инфраструктура
  cs: výzkumná infrastruktura
  da: forskningsinfrastruktur
  de: Forschungsinfrastruktur
  el: ερευνητική υποδομή
  en: research infrastructure
  es: infraestructura de investigación
  et: teadustaristu
  fi: tutkimusinfrastruktuuri
  fr: infrastructure de recherche
  ga: bonneagar taighde
  hr: istraživačka infrastruktura
  hu: kutatási infrastruktúra
  it: infrastruttura di ricerca
  lt: mokslinių tyrimų infrastruktūra
  lv: pētniecības infrastruktūra
  mt: infrastruttura tar-riċerka
  nl: onderzoeksinfrastructuur
  pl: infrastruktura badawcza
  pt: infraestrutura de investigação
  ro: infrastructură de cercetare
  sk: výskumná infraštruktúra
  sl: raziskovalna infrastruktura
  sv: forskningsinfrastruktur, forskningsanläggning
  see: research, laboratory, university, research institute

research institute:
  bg: изследователски център, научен институт
  cs: výzkumný ústav, výzkumné centrum
  da: forskningsinstitut
  de: Forschungsinstitut, Forschungseinrichtung, Forschungszentrum
  el: ερευνητικό κέντρο, ερευνητικό ινστιτούτο, ινστιτούτο
  en: research institute, research centre
  es: instituto de investigación, centro de investigación, institutos universitarios
  et: teadusasutus, uurimisinstituut, teaduskeskus, teadusasutused, uurimisinstituudi, instituut
  fi: tutkimuslaitos, tutkimuslaitoksen
  fr: institut de recherche, centre de recherche
  ga: institiúid taighde, institiúidí taighde, lárionad taighde
  hr: znanstveni institut
  hu: kutatóintézet, kutatóközpont, kutatóintézetek, kutatóközpontok
  it: istituto di ricerca, centro di ricerca, enti di ricerca
  lt: mokslo institutas, institutas
  lv: pētniecības institūts, zinātniskais institūts, institūts
  mt: istitut tar-riċerka, istitut
  nl: onderzoeksinstituut, onderzoekscentrum, kennisinstelling
  pl: instytut badawczy, instytuty naukowe, ośrodek badawczy
  pt: instituto de investigação, centro de investigação
  ro: institut de cercetare, centru de cercetare, centre de cercetare
  sk: výskumný ústav
  sl: raziskovalni inštitut
  sv: forskningsinstitut
  see: research infrastructure, research group

technology transfer:
  bg: трансфер на технологии, трансфер на знания
  cs: transfer technologií, transfer znalostí
  da: teknologioverførsel, vidensoverførsel
  de: Technologietransfer, Wissenstransfer
  el: μεταφορά τεχνολογίας, μεταφορά γνώσης
  en: technology transfer, knowledge transfer
  es: transferencia de tecnología, transferencia de conocimiento
  et: tehnosiire, teadmussiire
  fi: teknologian siirto, tietämyksen siirto
  fr: transfert de technologie, transfert de connaissances, valorisation de recherche
  ga: aistriú teicneolaíochta, aistriú eolais
  hr: prijenos tehnologije, prijenos znanja
  hu: technológiatranszfer, tudástranszfer
  it: trasferimento tecnologico, trasferimento di conoscenze
  lt: technologijų perdavimas, žinių perdavimas
  lv: tehnoloģiju pārnese, zināšanu pārnese
  mt: trasferiment tat-teknoloġija
  nl: technologieoverdracht, kennisoverdracht, valorisatie
  pl: transfer technologii, transfer wiedzy
  pt: transferência de tecnologia, transferência de conhecimento
  ro: transfer tehnologic, transfer de cunoștințe
  sk: transfer technológií, prenos poznatkov
  sl: prenos tehnologije, prenos znanja
  sv: tekniköverföring, kunskapsöverföring
  see: innovation, research
  see es: OTRI
  see fr: SATT
  see it: spin-off universitario
  see pt: spin-off

biology:
  bg: биология, биологичен, биологични
  cs: biologie, biologický
  da: biologi, biologisk
  de: Biologie, biologisch
  el: βιολογία, βιολογικός
  en: biology, biological
  es: biología, biólogo
  et: bioloogia, bioloog
  fi: biologia
  fr: biologie
  ga: bitheolaíocht, bitheolaíoch, bitheolaíochta
  hr: biologija
  hu: biológia, biológiai
  it: biologia, biologo, biologi
  lt: biologija
  lv: bioloģija
  mt: bijoloġija
  nl: biologie
  pl: biologia
  pt: biologia
  ro: biologie
  sk: biológia, biológií
  sl: biologija
  sv: biologi
  see: science, chemistry, life sciences
  broader: science

life sciences:
  bg: бионауки, науки за живота
  cs: vědy o živé přírodě, biologické vědy
  da: biovidenskab
  de: Lebenswissenschaften
  el: βιοεπιστήμες
  en: life sciences
  es: ciencias de la vida
  et: eluteadused
  fi: biotieteet
  fr: sciences de la vie, sciences du vivant
  ga: bith-eolaíochtaí, eolaíochtaí beatha
  hr: znanosti o životu
  hu: élettudományok
  it: scienze della vita
  lt: gyvybės mokslai
  lv: dzīvības zinātnes
  mt: xjenzi tal-ħajja
  nl: levenswetenschappen
  pl: nauki o życiu
  pt: ciências da vida
  ro: științele vieții
  sk: vedy o živote
  sl: vede o življenju
  sv: livsvetenskap
  see: biology, biotechnology
  broader: science

counselling:
  bg: консултиране, социална консултация, консултативен център
  cs: poradna, poradenství pro občany, občanská poradna, poraden
  da: rådgivning til borgere
  de: Beratungsstelle, Sozialberatung
  el: συμβουλευτική, συμβουλευτικό κέντρο
  en: advice centre, counseling, counselling
  es: orientación social, centro de orientación, orientador
  et: nõustamine, nõustamiskeskus, nõustaja, nõustamise
  fi: neuvontapalvelu
  fr: centre d'écoute, cellule d'écoute, ?écoute
  ga: comhairleoireacht, ionad comhairle
  hr: savjetovalište
  hu: tanácsadó központ
  it: consultorio, sportello di ascolto, centro di ascolto
  lt: konsultavimo centras
  lv: konsultēšana
  mt: counselling
  nl: adviespunt
  pl: poradnia, poradnictwo obywatelskie, poradnictwo
  pt: aconselhamento, gabinete de apoio, ?orientação
  ro: consiliere
  sk: poradňa, občianska poradňa
  sl: svetovalnica, svetovanje v stiski
  sv: rådgivningscentrum
  see: social services, crisis line, psychological support, debt counselling, mental health, family centre
  see cs: linka bezpečí
  see el: στήριξη
  see es: teléfono de la esperanza
  see fr: point conseil budget
  see hr: plavi telefon
  see lt: konsultacija psichologo, Jaunimo linija
  see lv: krīzes centrs
  see ro: telefonul copilului
  see sl: TOM telefon

crisis line:
  bg: телефон на доверието
  cs: krizová linka, krizových linek
  da: krisetelefon
  de: Telefonseelsorge, Hilfetelefon
  el: γραμμή βοήθειας
  en: helpline, crisis line, support line, advice line
  es: teléfono de ayuda
  et: abitelefon
  fi: kriisipuhelin, kriisipuhelimen
  fr: ligne d'écoute
  ga: líne chabhrach
  hr: telefon za pomoć
  hu: lelkisegély, segélyvonal
  it: linea di ascolto, telefono amico
  lt: pagalbos linija
  lv: uzticības tālrunis
  mt: linja ta' għajnuna
  nl: hulplijn
  pl: telefon zaufania
  pt: linha de apoio, linha de ajuda
  ro: linie de ajutor
  sk: linka pomoci, linka dôvery
  sl: telefon za pomoč
  sv: stödlinje
  see: counselling, psychological support, debt counselling
  broader: counselling

psychological support:
  bg: психологическа помощ
  cs: psychologická podpora
  da: psykologisk støtte
  de: psychologische Beratung
  el: ψυχολογική βοήθεια
  en: psychological support, emotional support
  es: apoyo psicológico, ayuda psicológica
  et: psühholoogiline tugi
  fi: psykologinen tuki
  fr: soutien psychologique
  ga: tacaíocht shíceolaíoch
  hr: psihološko savjetovalište
  hu: pszichológiai segítség
  it: sostegno psicologico
  lt: psichologinė pagalba
  lv: psiholoģiskā palīdzība
  mt: appoġġ psikoloġiku
  nl: psychologische hulp
  pl: poradnia psychologiczna
  pt: apoio psicológico
  ro: consiliere psihologică, suport psihologic
  sk: psychologická pomoc
  sl: psihološka svetovalnica
  sv: psykologiskt stöd
  see: counselling, crisis line, debt counselling
  broader: counselling

public warning:
  bg: предупреждение за населението
  cs: varování obyvatelstva, výstražný systém
  da: varsling af befolkningen
  de: Bevölkerungswarnung, Warnmeldung
  el: προειδοποίηση πολιτών, 112 μήνυμα
  en: public warning, emergency alert
  es: alerta a la población, aviso de emergencia, alerta móvil
  et: ohuteavitus, ohuteade, ohuteavitused, ohuteated
  fi: vaaratiedote
  fr: alerte à la population
  ga: foláireamh éigeandála
  hr: uzbunjivanje stanovništva, znakovi za uzbunu
  hu: lakossági riasztás
  it: allerta alla popolazione, allertamento, allarme pubblico
  lt: gyventojų perspėjimas, pavojaus signalas
  lv: iedzīvotāju brīdināšana
  mt: twissija pubblika
  nl: bevolkingswaarschuwing
  pl: ostrzeganie ludności, ostrzeżenia
  pt: alerta à população, aviso à população, alerta por SMS
  ro: alertarea populației, alertă pe telefon
  sk: varovanie obyvateľstva
  sl: obveščanje in alarmiranje
  sv: viktigt meddelande, VMA
  see: civil protection, warning siren, early warning
  see bg: BG-ALERT
  see cs: zkouška sirén
  see de: Warn-App
  see et: EE-ALARM
  see fr: FR-Alert, Cell Broadcast
  see it: IT-alert
  see lt: LT72
  see lv: šūnu apraide, šūnu apraižu
  see nl: NL-Alert
  see ro: RO-Alert, mesaj RO-Alert
  see sk: skúška sirén
  see sl: preizkus siren

warning siren:
  bg: сирена
  cs: siréna
  da: sirene
  de: Sirene, Warnsirenen
  el: σειρήνα
  en: siren, warning siren
  es: sirena, sirena de alerta, sirenas de aviso
  et: sireen
  fi: väestöhälytin, väestöhälyttimen
  fr: sirène, sirènes, sirène d'alerte
  ga: bonnán
  hr: sirena
  hu: sziréna, szirénák
  it: sirena, sirena di allarme
  lt: sirena
  lv: sirēna
  mt: sirena
  nl: sirene
  pl: syrena alarmowa, syrena
  pt: sirene
  ro: sirenă
  sk: siréna
  sl: sirena
  sv: siren
  see: public warning, early warning
  broader: public warning

early warning:
  bg: ранно предупреждение
  cs: včasné varování
  da: tidlig varsling
  de: Frühwarnung
  el: έγκαιρη προειδοποίηση
  en: early warning
  es: alerta temprana
  et: varajane hoiatamine
  fi: ennakkovaroitus, ennakkovaroituksen
  fr: alerte précoce
  ga: luathrabhadh
  hr: rano upozoravanje
  hu: korai előrejelzés
  it: allerta precoce
  lt: ankstyvasis perspėjimas
  lv: agrīnā brīdināšana
  mt: twissija bikrija
  nl: vroegtijdige waarschuwing
  pl: wczesne ostrzeganie
  pt: aviso precoce
  ro: avertizare timpurie
  sk: včasné varovanie
  sl: zgodnje opozarjanje
  sv: tidig varning
  see: public warning, warning siren

terrorism:
  bg: тероризъм, терорист, терористичен, атентат, терористични
  cs: terorismus, terorista, atentát, teroristický, atentátu
  da: terrorisme
  de: Terrorismus
  el: τρομοκρατία, τρομοκρατικός
  en: terrorism, terrorist, terror attack
  es: terrorismo, atentado
  et: terrorism, terrorist, terrorirünnak, terroristi
  fi: terrorismi
  fr: terrorisme, attentat
  ga: sceimhlitheoireacht
  hr: terorizam, terorist, teroristički
  hu: terrorizmus
  it: terrorismo, attentato
  lt: terorizmas, teroristas, teroro aktas
  lv: terorisms, terorists, terora akts
  mt: terroriżmu
  nl: terrorisme
  pl: terroryzm, terrorysta, zamach, terrorystyczny, terroryści
  pt: terrorismo, atentado
  ro: terorism, atentat
  sk: terorizmus, terorista, atentát, teroristický
  sl: terorizem, terorist, teroristični, atentat
  sv: terrorism
  see: crime, armed forces, extremism, radicalisation, terrorist attack
  see es: yihadismo
  see fr: Vigipirate

extremism:
  bg: екстремизъм
  cs: extremismus
  da: ekstremisme
  de: Extremismus
  el: εξτρεμισμός
  en: extremism
  es: extremismo
  et: äärmuslus
  fi: ääriliikkeet
  fr: extrémisme
  ga: antoisceachas, antoisceachais
  hr: ekstremizam
  hu: szélsőségesség
  it: estremismo
  lt: ekstremizmas
  lv: ekstrēmisms
  mt: estremiżmu
  nl: extremisme
  pl: ekstremizm
  pt: extremismo
  ro: extremism
  sk: extrémizmus
  sl: ekstremizem
  sv: extremism
  see: terrorism, right-wing extremism, radicalisation

radicalisation:
  bg: радикализация
  cs: radikalizace
  da: radikalisering
  de: Radikalisierung
  el: ριζοσπαστικοποίηση
  en: radicalisation
  es: radicalización
  et: radikaliseerumine, radikaliseerumise
  fi: radikalisoituminen, radikalisoitumisen
  fr: radicalisation
  ga: radacú, radacaithe
  hr: radikalizacija
  hu: radikalizálódás
  it: radicalizzazione
  lt: radikalizacija
  lv: radikalizācija
  mt: radikalizzazzjoni
  nl: radicalisering
  pl: radykalizacja
  pt: radicalização
  ro: radicalizare
  sk: radikalizácia
  sl: radikalizacija
  sv: radikalisering
  see: terrorism, extremism

war:
  bg: война, въоръжен конфликт, военен конфликт
  cs: válka, ozbrojený konflikt, válečný, válek
  da: krig, væbnet konflikt
  de: Krieg, bewaffneter Konflikt
  el: πόλεμος, ένοπλη σύγκρουση, εμπόλεμος
  en: war, armed conflict, ?conflict, warfare
  es: guerra, conflicto armado, ?conflictos
  et: sõda, relvakonflikt
  fi: sota, aseellinen selkkaus, sodat
  fr: guerre, conflit armé, conflits armés, ?conflit
  ga: cogadh, coimhlint armtha
  hr: ?rat, oružani sukob, ratni
  hu: háború, fegyveres konfliktus, háborúk
  it: guerra, conflitto armato, ?conflitti
  lt: karas, ginkluotas konfliktas
  lv: karš, bruņots konflikts, karadarbība
  mt: gwerra, kunflitt armat
  nl: oorlog, gewapend conflict
  pl: wojna, konflikt zbrojny, wojen, wojenny, ?konflikt
  pt: guerra, conflito armado, ?conflito
  ro: război, conflict armat, războaie, ?conflicte
  sk: vojna, ozbrojený konflikt, vojnový, vojen
  sl: vojna, oborožen spopad, spopad
  sv: krig, väpnad konflikt
  see: armed forces, refugee
  see da: krigen i Ukraine
  see de: Ukrainekrieg
  see fi: Ukrainan sota
  see hu: ukrajnai háború
  see sv: kriget i Ukraina

party financing:
  bg: финансиране на партии
  cs: financování politických stran
  da: partistøtte
  de: Parteienfinanzierung, Parteispende
  el: χρηματοδότηση κομμάτων
  en: party financing, political donations
  es: financiación de partidos
  et: erakondade rahastamine, erakondade rahastamise
  fi: puoluerahoitus, vaalirahoitus, puoluerahoituksen, vaalirahoituksen
  fr: financement des partis, financement politique
  ga: maoiniú páirtithe
  hr: financiranje stranaka
  hu: pártfinanszírozás
  it: finanziamento dei partiti
  lt: partijų finansavimas
  lv: partiju finansēšana
  mt: finanzjament tal-partiti
  nl: partijfinanciering
  pl: finansowanie partii
  pt: financiamento partidário
  ro: finanțarea partidelor
  sk: financovanie strán
  sl: financiranje strank
  sv: partistöd, partifinansiering
  see: political party, election, election campaign

election campaign:
  bg: предизборна кампания
  cs: volební kampaň
  da: valgkamp
  de: Wahlkampf
  el: προεκλογική εκστρατεία
  en: election campaign
  es: campaña electoral
  et: valimiskampaania
  fi: vaalikampanja
  fr: campagne électorale
  ga: feachtas toghcháin
  hr: izborna kampanja
  hu: választási kampány
  it: campagna elettorale
  lt: rinkimų kampanija
  lv: priekšvēlēšanu kampaņa
  mt: kampanja elettorali
  nl: verkiezingscampagne
  pl: kampania wyborcza
  pt: campanha eleitoral
  ro: campanie electorală
  sk: volebná kampaň
  sl: volilna kampanja
  sv: valkampanj
  see: party financing

language course:
  bg: езиков курс, езиково обучение
  cs: jazykový kurz, výuka jazyků, jazykovka, jazyková škola
  da: sprogkursus, sprogundervisning
  de: Sprachkurs, Sprachunterricht, Sprachschule
  el: μαθήματα γλώσσας, εκμάθηση γλωσσών
  en: language course, language learning, language classes, language school
  es: curso de idiomas, aprendizaje de idiomas, academia de idiomas
  et: keelekursus, keeleõpe, keeletund, keelekursused
  fi: kielikurssi, kieltenopetus, kielikoulu, kieltenopetuksen
  fr: cours de langue, apprentissage des langues, apprendre une langue
  ga: cúrsa teanga, foghlaim teangacha
  hr: tečaj jezika, učenje jezika, škola stranih jezika
  hu: nyelvtanfolyam, nyelvtanulás, nyelviskola
  it: corso di lingua, apprendimento delle lingue
  lt: kalbų kursai, kalbų mokymasis, kalbų mokykla
  lv: valodu kursi, valodu apguve
  mt: kors tal-lingwa
  nl: taalcursus, taalles, taalcursussen, taalschool
  pl: kurs językowy, nauka języków
  pt: curso de línguas, aprendizagem de línguas
  ro: curs de limbă, învățarea limbilor, cursuri de limbi
  sk: jazykový kurz, výučba jazykov, jazykovka, jazyková škola
  sl: jezikovni tečaj, učenje jezikov, jezikovna šola
  sv: språkkurs, språkundervisning
  see: language, course, foreign language, English course, language school, language skills
  broader: course
  see bg: английски за възрастни
  see da: lære dansk, danskkursus, danskuddannelse
  see de: Deutschkurs, Deutsch lernen
  see es: aprender español
  see et: eesti keele kursus
  see fi: suomen kurssi, oppia suomea
  see fr: cours de français, FLE
  see ga: cúrsa Gaeilge, ranganna Gaeilge, cúrsaí Gaeilge, Duolingo
  see hu: magyarul tanulni
  see it: imparare l'italiano
  see lt: lietuvių kalbos kursai
  see lv: latviešu valodas kursi
  see mt: lezzjonijiet tal-Malti, kors tal-Malti
  see nl: Nederlands leren
  see pt: aprender português, aulas de português
  see sv: SFI, svenskkurs, lära sig svenska, svenska för invandrare

English course:
  bg: курс по английски, уроци по английски
  cs: kurz angličtiny, výuka angličtiny
  da: engelskkursus
  de: Englischkurs
  el: μαθήματα αγγλικών, αγγλικά μαθήματα
  en: English course, learn English
  es: clases de inglés, curso de inglés
  et: inglise keele kursus
  fi: englannin kurssi
  fr: cours d'anglais
  ga: cúrsa Béarla
  hr: tečaj engleskog, učenje engleskog
  hu: angoltanfolyam, angol tanulás
  it: corso di inglese
  lt: anglų kalbos kursai
  lv: angļu valodas kursi
  mt: kors tal-Ingliż
  nl: Engelse les
  pl: nauka angielskiego, kurs angielskiego, lekcje angielskiego
  pt: aulas de inglês, curso de inglês
  ro: cursuri de engleză, curs de engleză, învăț engleză
  sk: kurz angličtiny
  sl: tečaj angleščine, učenje angleščine
  sv: engelskkurs
  see: language course, foreign language
  broader: language course

space:
  bg: космос, космическо пространство, космически
  cs: vesmír, vesmírný, kosmický
  da: rummet, univers
  de: Weltraum, Weltall, Universum
  el: διάστημα
  en: outer space, ?space
  es: espacio exterior, espacial, ?espacio
  et: kosmos, avakosmos
  fi: avaruus, maailmankaikkeus, universumi, avaruuden
  fr: espace extra-atmosphérique, spatial
  ga: an spás amuigh, spás
  hr: svemir, svemirski
  hu: világűr, űr, világegyetem, világegyetemek
  it: spazio extra-atmosferico, ?spaziale, ?spazio
  lt: kosmosas, kosminis
  lv: kosmoss
  mt: spazju estern, spazju
  nl: heelal, ?ruimte, kosmos, universum
  pl: kosmos, przestrzeń kosmiczna, kosmiczny
  pt: espaço exterior, espacial, ?espaço, ?sideral
  ro: spațiu cosmic, spațiu extraatmosferic, cosmos, ?spațiu, ?spațial
  sk: vesmír, vesmírny, kozmický
  sl: vesolje, vesoljski
  sv: rymden, universum
  see: astronomy, satellite, space exploration, rocket
  see bg: НАСА, ЕКА
  see cs: ESA
  see en: spacecraft
  see es: nave espacial
  see et: kosmoseagentuur
  see ga: spásárthach, spáseitleán, spáseitleáin
  see hr: ESA
  see hu: űrhajós
  see pl: ESA
  see sk: ESA
  see sl: ESA

space exploration:
  bg: космически изследвания
  cs: kosmický výzkum
  da: rumforskning
  de: Weltraumforschung
  el: εξερεύνηση του διαστήματος
  en: space exploration, space programme, space mission
  es: exploración espacial
  et: kosmoseuuringud
  fi: avaruustutkimus, avaruustutkimuksen
  fr: exploration spatiale
  ga: taiscéalaíocht spáis
  hr: istraživanje svemira
  hu: űrkutatás
  it: esplorazione spaziale
  lt: kosmoso tyrimai
  lv: kosmosa izpēte
  mt: esplorazzjoni spazjali
  nl: ruimteonderzoek
  pl: badania kosmiczne
  pt: exploração espacial
  ro: explorare spațială
  sk: kozmický výskum
  sl: vesoljske raziskave
  sv: rymdforskning, rymdfärd
  see: space

electronic voting:
  bg: електронно гласуване, машинно гласуване
  cs: elektronické hlasování
  da: elektronisk afstemning
  de: E-Voting, elektronische Abstimmung, Online-Wahl
  el: ηλεκτρονική ψηφοφορία
  en: electronic voting, e-voting, online voting, vote online
  es: voto electrónico, votar por internet
  et: e-valimised, e-hääletamine, elektrooniline hääletamine, e-hääletamise
  fi: sähköinen äänestys, nettiäänestys, nettiäänestyksen
  fr: vote électronique, vote en ligne, machine à voter
  ga: ríomhvótáil, ríomhvótála
  hr: elektroničko glasovanje
  hu: elektronikus szavazás
  it: voto elettronico, voto online
  lt: elektroninis balsavimas, balsavimas internetu
  lv: elektroniskā balsošana
  mt: votazzjoni elettronika
  nl: elektronisch stemmen
  pl: głosowanie elektroniczne
  pt: voto eletrónico, votar online
  ro: vot electronic, vot online, votare electronică
  sk: elektronické hlasovanie
  sl: elektronsko glasovanje
  sv: elektronisk röstning, e-röstning
  see: vote, election, e-government, postal vote
  broader: vote

postal vote:
  bg: гласуване по пощата
  cs: korespondenční volba, korespondenčních voleb
  da: brevstemme
  de: Briefwahl
  el: επιστολική ψήφος
  en: postal vote, absentee ballot
  es: voto por correo
  et: kirja teel hääletamine
  fi: kirjeäänestys, kirjeäänestyksen, postiääni
  fr: vote par correspondance
  ga: vóta poist
  hr: dopisno glasovanje
  hu: levélszavazás
  it: voto per corrispondenza
  lt: balsavimas paštu
  lv: balsošana pa pastu
  mt: vot bil-posta
  nl: stemmen per post, briefstem, stemmen per brief
  pl: głosowanie korespondencyjne
  pt: voto por correspondência, voto por correio
  ro: vot prin corespondență, vot prin poștă
  sk: voľba poštou
  sl: glasovanje po pošti
  sv: brevröst
  see: electronic voting, vote, early voting
  broader: vote

trade licence:
  bg: регистрация на търговска дейност, разрешение за търговия
  cs: živnostenské oprávnění, živnostenský list, živnost, živnosťák, založit živnost
  da: næringsbrev
  de: Gewerbeanmeldung, Gewerbeschein, Gewerbe anmelden
  el: άδεια λειτουργίας επιχείρησης, άδεια καταστήματος, άδεια λειτουργίας
  en: trade licence, business licence, operating permit
  es: licencia de actividad, licencia de apertura, licencia comercial
  et: majandustegevusteade, tegevusloa taotlus, majandustegevusteated
  fi: elinkeinolupa, elinkeinoluvan
  fr: licence d'exploitation, déclaration d'activité
  ga: ceadúnas trádála, ceadúnas gnó
  hr: obrtnica, dozvola za obavljanje djelatnosti, otvaranje obrta, obrt otvoriti
  hu: működési engedély, iparűzési engedély
  it: SCIA, licenza commerciale, autorizzazione commerciale
  lt: verslo liudijimas, veiklos leidimas, prekybos leidimas, verslo leidimas, licencijos verslui
  lv: tirdzniecības atļauja, darbības atļauja, licence uzņēmējdarbībai, saimnieciskās darbības reģistrācija
  mt: liċenzja tal-kummerċ
  nl: exploitatievergunning, ondernemingsvergunning
  pl: zezwolenie na działalność
  pt: licença comercial, licenciamento de atividades, abrir atividade
  ro: autorizație de funcționare, acord de funcționare, autorizații de funcționare, autorizație comerț
  sk: živnostenské oprávnenie, živnostenský list, živnosť, založiť živnosť
  sl: obrtno dovoljenje, obratovalno dovoljenje, obrt dovoljenje
  sv: näringstillstånd
  see: permit, company, alcohol licence, business one-stop shop
  broader: permit
  see bg: фирма регистрация
  see cs: živnostenský úřad
  see de: Gewerbeamt
  see el: έναρξη επιχείρησης, notifybusiness
  see en: open a shop
  see es: abrir un negocio, licencia de bar
  see fr: débit de boissons, carte professionnelle
  see hu: üzletek nyilvántartása
  see it: aprire un negozio
  see lt: individuali veikla
  see nl: horecavergunning
  see pt: abrir um negócio, licença de café, Balcão do Empreendedor
  see ro: deschidere magazin, deschidere firmă comercială
  see sk: živnostenský úrad
  see sl: odprtje s.p
  see sv: F-skatt

event permit:
  bg: разрешение за събитие
  cs: povolení akce
  da: arrangementstilladelse
  de: Veranstaltungsgenehmigung
  el: άδεια εκδήλωσης
  en: event permit, event licence
  es: permiso para evento
  et: ürituse luba, avaliku ürituse luba, ürituse loa
  fi: tapahtumalupa, tapahtumaluvan
  fr: déclarer une manifestation
  ga: ceadúnas imeachta
  hr: prijava javnog skupa
  hu: rendezvényengedély
  it: autorizzazione manifestazione
  lt: leidimas organizuoti renginį, viešojo renginio leidimas
  lv: pasākuma atļauja, publiska pasākuma atļauja
  mt: permess għal avveniment
  nl: evenementenvergunning
  pl: zezwolenie na imprezę masową
  pt: licença de evento, licença para festa
  ro: aviz pentru evenimente, autorizație eveniment
  sk: povolenie podujatia
  sl: dovoljenje za prireditev
  sv: evenemangstillstånd
  see: permit, event, public space, street occupation permit
  broader: permit
  see en: demonstration permit, organise an event
  see es: licencia de terraza, organizar evento, permiso terraza
  see fr: organiser un événement
  see it: organizzare un evento
  see nl: terrasvergunning
  see pt: licença de ruído, licença de esplanada
  see ro: organizare eveniment, autorizație terasă

street occupation permit:
  bg: ползване на тротоар
  cs: zábor veřejného prostranství
  da: råden over vej
  de: Sondernutzungserlaubnis, Sondernutzung
  el: άδεια κατάληψης πεζοδρομίου
  en: street occupation permit, occupation of public space
  es: ocupación de la vía pública
  et: tänava sulgemise luba
  fi: katualueen käyttölupa
  fr: autorisation d'occupation du domaine public, permission de voirie, occupation du domaine public
  ga: cead úsáide sráide
  hr: zauzimanje javne površine
  hu: közterület-használati engedély
  it: occupazione suolo pubblico, occupazione di suolo, occupazione di suolo pubblico, occupazioni del suolo pubblico, concessioni suolo pubblico
  lt: leidimas naudotis viešąja vieta
  lv: ielas aizņemšanas atļauja
  mt: permess għall-użu ta' spazju pubbliku
  nl: inname openbaar domein, innames openbare weg, inname van het openbaar domein
  pl: zajęcie pasa drogowego
  pt: ocupação do espaço público
  ro: ocuparea domeniului public
  sk: záber verejného priestranstva
  sl: uporaba javne površine
  sv: polistillstånd för offentlig plats
  see: event permit, public space, permit, detour, road works, public space charge
  broader: permit
  see nl: GIPOD

school enrolment:
  bg: записване в първи клас, прием на ученици, кандидатстване след седми
  cs: zápis do školy, přihláška na školu, přihláška do školy, zápis do školky
  da: skoleindskrivning, indskrivning, optagelse gymnasium
  de: Schulanmeldung, Einschulung, Schulplatz, Schule anmelden
  el: εγγραφή στο σχολείο
  en: school admission, school place, enrol at school, school application, apply for school
  es: matrícula escolar, admisión escolar, escolarización de alumnos, matricular, preinscripción, matriculación escolar, inscripción escolar, escolarización
  et: kooli vastuvõtt, sisseastumine, kooli astumine, sisseastumise
  fi: kouluun ilmoittautuminen, yhteishaku, kouluun haku, hakea kouluun, yhteishaun
  fr: inscription scolaire, inscrire son enfant, inscription à l'école
  ga: clárú scoile
  hr: upis u školu, upisi u srednju, upis u vrtić
  hu: iskolai beiratkozás, felvételi, beiskolázás, középiskolai felvételi
  it: iscrizione scolastica, iscrizioni a scuola, iscrivere a scuola
  lt: priėmimas į mokyklą, registracija į mokyklą
  lv: uzņemšana skolā, rinda skolā, pieteikšanās skolai
  mt: reġistrazzjoni fl-iskola, reġistrazzjoni skola
  nl: schoolaanmelding, inschrijven school, school aanmelden, schoolinschrijving
  pl: rekrutacja do szkół, nabór do szkół, zapis do szkoły, zapisy do przedszkola
  pt: matrículas escolares, matrículas, inscrever na escola, inscrição na escola
  ro: înscriere la școală, admitere liceu, înscriere clasa pregătitoare, înscrieri grădiniță
  sk: zápis do školy, prihláška na školu, prihláška do školy, zápis do škôlky
  sl: vpis v šolo, vpis v srednjo, vpis v vrtec
  sv: skolval, skolplacering, gymnasieantagning, söka skola, skolansökan, gymnasieval, söka gymnasium
  see: school, school catchment area, university, university admission, pupil, school capacity
  see cs: zápis do školek
  see da: skoleskift
  see el: μηχανογραφικό
  see et: sisseastumiskatsed
  see fr: Parcoursup
  see hu: iskolaválasztás, pontszámítás
  see lt: LAMA BPO

university admission:
  bg: прием в университет
  cs: přijímací řízení na vysokou školu
  da: optagelse på uddannelse
  de: Studienplatz, Hochschulzulassung, Studienzulassung, Zulassung zum Studium, Hochschulzugang, zugelassene Studenten, Studienplatzvergabe
  el: εισαγωγή στα πανεπιστήμια
  en: university admission, admitted students
  es: acceso a la universidad, admisión universitaria, estudiantes admitidos, admisión a grado
  et: ülikooli vastuvõtt
  fi: opiskelijavalinta, opiskelupaikka
  fr: admission universitaire, admission à l'université
  ga: iontráil ollscoile
  hr: upisi na fakultet
  hu: felsőoktatási felvételi
  it: ammissione all'università, studenti ammessi, ammissione ai corsi
  lt: stojimas, bendrasis priėmimas
  lv: uzņemšana augstskolā, uzņemšana universitātē
  mt: dħul fl-università
  nl: toelating tot de universiteit, toelating hoger onderwijs, toegelaten studenten
  pl: rekrutacja na studia, przyjęci na studia, przyjęcia na studia
  pt: acesso ao ensino superior, candidatura à universidade
  ro: admitere la facultate
  sk: prijímanie na vysokú školu
  sl: vpis na fakulteto
  sv: antagning till högskola
  see: school enrolment, university applicants, first-year student, study places, entry route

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
