# Law: data protection, contracts, intellectual property, courts, legislation, rights, obligations.

data protection:
  bg: защита на данните, защита на личните данни
  cs: ochrana osobních údajů, ochrana údajů, ochrana dat, ochrana osobních dat
  da: databeskyttelse, beskyttelse af personoplysninger, databeskyttelsesloven, privatlivspolitik, beskytte data
  de: Datenschutz, Datenschutzrecht, Datenschutzerklärung, datenschutzkonform, Datenschutzhinweise
  el: προστασία δεδομένων, προστασία προσωπικών δεδομένων
  en: data protection, data privacy, privacy policy, protect data, data protection law
  es: protección de datos, protección de datos personales, política de privacidad, LOPD, proteger datos, LOPDGDD
  et: andmekaitse, isikuandmete kaitse, isikuandmete töötlemine, isikuandmete töötlemise
  fi: tietosuoja, tietosuojaseloste, tietosuojalaki, suojata tietoja, tietosuojalain
  fr: protection des données, protection des données personnelles, politique de confidentialité, protéger ses données, vie privée données
  ga: cosaint sonraí, cosaint sonraí pearsanta
  hr: zaštita podataka, zaštita osobnih podataka, zaštita privatnih podataka
  hu: adatvédelem, személyes adatok védelme, adatvédelmi, adatvédelmi tájékoztató, adatvédelmi törvény
  it: protezione dei dati, protezione dei dati personali, informativa sulla privacy, tutela dei dati
  lt: duomenų apsauga, asmens duomenų apsauga
  lv: datu aizsardzība, personas datu aizsardzība
  mt: protezzjoni tad-data, protezzjoni tad-data personali
  nl: gegevensbescherming, privacyverklaring, bescherming van persoonsgegevens, privacybescherming, privacywet, gegevens beschermen
  pl: ochrona danych, ochrona danych osobowych, polityka prywatności, ochrona prywatności danych
  pt: proteção de dados, proteção de dados pessoais, política de privacidade, proteger dados, LGPD
  ro: protecția datelor, protecția datelor cu caracter personal, protecția datelor personale, politică de confidențialitate
  sk: ochrana údajov, ochrana osobných údajov, ochrana dát, ochrana osobných dát
  sl: varstvo podatkov, varstvo osebnih podatkov, varovanje podatkov, varstvo zasebnih podatkov
  sv: dataskydd, skydd av personuppgifter, dataskyddslagen, integritetspolicy, skydda personuppgifter
  see: GDPR, personal data, privacy, data security

GDPR:
  bg: ОРЗД, Общ регламент относно защитата на данните, GDPR, GDPR съответствие, регламент за данните
  cs: GDPR, obecné nařízení o ochraně osobních údajů, soulad s GDPR
  da: GDPR, databeskyttelsesforordningen, persondataforordningen, GDPR-sikker, persondatalov
  de: DSGVO, Datenschutz-Grundverordnung, GDPR, DSGVO-konform, DS-GVO
  el: ΓΚΠΔ, Γενικός Κανονισμός για την Προστασία Δεδομένων, GDPR, κανονισμός GDPR
  en: GDPR, General Data Protection Regulation, GDPR compliance, GDPR compliant
  es: RGPD, Reglamento General de Protección de Datos, GDPR, cumplir RGPD, adaptación RGPD, reglamento europeo de datos
  et: isikuandmete kaitse üldmäärus, GDPR, IKÜM, andmekaitse määrus, andmekaitse määrused
  fi: yleinen tietosuoja-asetus, tietosuoja-asetus, GDPR, GDPR-yhteensopiva, tietosuoja-asetuksen
  fr: RGPD, Règlement général sur la protection des données, GDPR, conforme RGPD, conformité RGPD, loi informatique et libertés
  ga: RGCS, an Rialachán Ginearálta maidir le Cosaint Sonraí, GDPR
  hr: GDPR, Opća uredba o zaštiti podataka, usklađenost s GDPR, uredba GDPR
  hu: GDPR, általános adatvédelmi rendelet, GDPR-megfelelés
  it: GDPR, regolamento generale sulla protezione dei dati, RGPD, privacy GDPR, conforme GDPR
  lt: BDAR, Bendrasis duomenų apsaugos reglamentas, GDPR
  lv: VDAR, Vispārīgā datu aizsardzības regula, GDPR, datu regula
  mt: GDPR, Regolament Ġenerali dwar il-Protezzjoni tad-Data, RĠPD
  nl: AVG, Algemene verordening gegevensbescherming, GDPR, AVG-wet, AVG-proof
  pl: RODO, ogólne rozporządzenie o ochronie danych, GDPR, zgodny z RODO, zgodność z RODO
  pt: RGPD, Regulamento Geral sobre a Proteção de Dados, GDPR, conformidade RGPD, cumprir RGPD
  ro: RGPD, Regulamentul general privind protecția datelor, GDPR, conformitate GDPR, regulament GDPR
  sk: GDPR, všeobecné nariadenie o ochrane údajov, súlad s GDPR
  sl: GDPR, Splošna uredba o varstvu podatkov, SUVP, skladnost z GDPR
  sv: GDPR, dataskyddsförordningen, allmänna dataskyddsförordningen, GDPR-säker
  see: data protection, personal data, data processing agreement

personal data:
  bg: лични данни
  cs: osobní údaje, osobní data
  da: personoplysninger, persondata, private oplysninger
  de: personenbezogene Daten, persönliche Daten, Personendaten, private Daten, meine Daten
  el: προσωπικά δεδομένα, δεδομένα προσωπικού χαρακτήρα, στοιχεία ταυτότητας προσώπου
  en: personal data, personal information, sensitive data, PII
  es: datos personales, datos de carácter personal, datos privados
  et: isikuandmed
  fi: henkilötiedot, henkilötieto, omat tiedot
  fr: données personnelles, données à caractère personnel, données perso, DCP
  ga: sonraí pearsanta
  hr: osobni podaci, osobni podatak
  hu: személyes adat, személyes adatok
  it: dati personali, dati sensibili, dati privati
  lt: asmens duomenys, asmens duomenų tvarkymas, asmeniniai duomenys
  lv: personas dati, personas datu apstrāde
  mt: data personali
  nl: persoonsgegevens, persoonlijke gegevens, persoonsdata, privégegevens
  pl: dane osobowe, dane osobowe klientów
  pt: dados pessoais, dados sensíveis, dado pessoal, dados privados
  ro: date cu caracter personal, date personale, datele mele personale
  sk: osobné údaje
  sl: osebni podatki, osebni podatek
  sv: personuppgifter, persondata, privata uppgifter
  see: data protection, anonymisation, GDPR

privacy:
  bg: неприкосновеност на личния живот, поверителност на личния живот, политика за поверителност, лично пространство
  cs: soukromí, ochrana soukromí
  da: privatliv, privatlivets fred, ?privat, privacy
  de: Privatsphäre, informationelle Selbstbestimmung, ?privat, Privacy
  el: ιδιωτικότητα, ιδιωτική ζωή, απόρρητο, απορρήτου πολιτική, πολιτική απορρήτου, προστασία ιδιωτικότητας
  en: privacy, private life, ?private, right to privacy
  es: privacidad, vida privada, intimidad, ?privado
  et: privaatsus, eraelu puutumatus, privaatsuspoliitika, privaatne, eraelu
  fi: yksityisyys, yksityisyyden suoja, yksityinen elämä, yksityisyyden
  fr: vie privée, respect de la vie privée, confidentialité en ligne, ?privé
  ga: príobháideachas, príobháideacht, príobháideachais
  hr: privatnost, zaštita privatnosti, privatan
  hu: magánszféra, magánélet védelme, magánélet, privát, magánszférák, magánéletek
  it: privacy, vita privata, riservatezza
  lt: privatumas, privatus gyvenimas, privatus
  lv: privātums, privātā dzīve, privāts
  mt: privatezza, ħajja privata, privacy
  nl: privacy, persoonlijke levenssfeer, ?privé, privacygevoelig
  pl: prywatność, ochrona prywatności, prywatny
  pt: privacidade, vida privada, ?privado, íntimo
  ro: confidențialitatea vieții private, viață privată, intimitate, ?privat
  sk: súkromie, ochrana súkromia, súkromný
  sl: zasebnost, zasebnost podatkov, zaseben, varovanje zasebnosti
  sv: personlig integritet, privatliv, integritetsskydd, integritet, ?privat
  see: data protection, fundamental rights

anonymisation:
  bg: анонимизиране, анонимни данни, псевдонимизация, анонимизация
  cs: anonymizace, anonymizovaná data, pseudonymizace, anonymizovat, pseudonymizovaná data
  da: anonymisering, anonymiserede data, pseudonymisering, anonymisere, anonym, pseudonymisere
  de: Anonymisierung, anonymisierte Daten, Pseudonymisierung, anonymisieren, anonym, pseudonymisieren, schwärzen
  el: ανωνυμοποίηση, ανώνυμα δεδομένα, ψευδωνυμοποίηση, ανωνυμοποιημένα δεδομένα
  en: anonymisation, anonymization, anonymised data, pseudonymisation, anonymous data, pseudonymous
  es: anonimización, datos anónimos, seudonimización, anonimizar, datos anonimizados, seudónimos
  et: anonüümimine, anonüümitud andmed, pseudonüümimine, anonüümimise, pseudonüümimise
  fi: anonymisointi, anonymisoitu data, pseudonymisointi, anonyymi, anonymisoida, tunnisteiden poisto, anonymisoinnin
  fr: anonymisation, données anonymisées, pseudonymisation, données anonymes
  ga: anaithnidiú, sonraí anaithnidithe, bréagainmniú, anaithnidithe, bréagainmnithe
  hr: anonimizacija, anonimni podaci, pseudonimizacija, anonimizirati
  hu: anonimizálás, anonim adatok, álnevesítés, anonimizálni, anonim, névtelenítés
  it: anonimizzazione, dati anonimi, pseudonimizzazione, dati anonimizzati, pseudonimi
  lt: nuasmeninimas, anonimizavimas, pseudonimizavimas
  lv: anonimizācija, anonimizēti dati, pseidonimizācija
  mt: anonimizzazzjoni, data anonima, psewdonimizzazzjoni
  nl: anonimisering, geanonimiseerde gegevens, pseudonimisering, anoniem, onleesbaar maken
  pl: anonimizacja, dane zanonimizowane, pseudonimizacja, anonimizować, anonimizacja danych, pseudonimizować
  pt: anonimização, dados anónimos, pseudonimização, anonimizar, dados anonimizados
  ro: anonimizare, date anonime, pseudonimizare, anonimizarea datelor
  sk: anonymizácia, anonymizované údaje, pseudonymizácia, anonymizovať
  sl: anonimizacija, anonimizirani podatki, psevdonimizacija, anonimizirati
  sv: anonymisering, avidentifiering, pseudonymisering, anonymisera, anonym, maska uppgifter, pseudonymisera
  see: personal data, data protection, synthetic data

consent:
  bg: съгласие, управление на съгласието, съгласия
  cs: souhlas, souhlas se zpracováním
  da: samtykke, samtykkestyring, samtykkeerklæring, accept
  de: Einwilligung, Einverständnis, Einwilligungsverwaltung, ?Zustimmung, Einwilligungserklärung
  el: συγκατάθεση, συναίνεση
  en: consent, consent management, opt-in
  es: consentimiento, gestión del consentimiento, opt-in
  et: nõusolek, nõusolekuteenus, nõustumine, nõusolekuteenused, nõustumise
  fi: suostumus, suostumusten hallinta, suostumukset, hyväksyntä
  fr: consentement, gestion du consentement, opt-in, CMP
  ga: toiliú, bainistíocht toilithe, toilithe
  hr: privola, suglasnost, pristanak
  hu: hozzájárulás, hozzájáruláskezelés, beleegyezés, beleegyező nyilatkozat, hozzájárulni
  it: consenso, gestione del consenso, opt-in
  lt: sutikimas, sutikimų valdymas
  lv: piekrišana, piekrišanas pārvaldība
  mt: kunsens, ġestjoni tal-kunsens
  nl: toestemming, toestemmingsbeheer, instemming, ?akkoord
  pl: zgoda, zarządzanie zgodami
  pt: consentimento, gestão do consentimento, opt-in
  ro: consimțământ, gestionarea consimțământului, opt-in
  sk: súhlas, správa súhlasov, súhlas so spracovaním
  sl: soglasje, privolitev, upravljanje soglasij, privolitve, soglasij
  sv: samtycke, samtyckeshantering, godkännande, medgivande
  see: data protection, cookie

cookie:
  bg: бисквитки, бисквитка, проследяване, cookies, политика за бисквитки
  cs: soubory cookie, cookies, cookie lišta
  da: cookies, cookiebanner, cookie, sporing, tracking
  de: Cookie, Cookies, Cookie-Banner, Tracking, Tracker, Cookie-Hinweis
  el: cookies, πολιτική cookies, cookie
  en: cookie, cookies, cookie banner, tracking
  es: cookies, cookie, política de cookies, aviso de cookies, banner de cookies, rastreadores
  et: küpsised, küpsis, cookies
  fi: evästeet, eväste, cookie, cookies, seuranta verkossa
  fr: cookies, témoin de connexion, bandeau cookies, traceurs, bannière cookies
  ga: fianáin, fianán, cookies
  hr: kolačići, kolačić, cookie, cookies
  hu: süti, sütik, cookie, sütikezelés, cookie-k
  it: cookie, banner dei cookie, ?tracciamento, cookies, cookie banner, tracker
  lt: slapukai, slapukas, cookies
  lv: sīkdatnes, sīkdatne, cookies
  mt: cookies, cookie
  nl: cookies, cookiemelding, cookie, cookiebanner, tracking, volgcookies
  pl: pliki cookie, ciasteczka, cookies, cookie, baner cookie
  pt: cookies, testemunhos de conexão, cookie, aviso de cookies, banner de cookies, rastreadores
  ro: cookie-uri, module cookie, cookie, cookies, banner cookie
  sk: súbory cookie, cookies
  sl: piškotki, piškotek, cookie
  sv: ?kakor, cookies, webbkakor, spårning, cookiebanner
  see: consent, web analytics, privacy

data processing agreement:
  bg: договор за обработка на лични данни, обработващ лични данни
  cs: zpracovatelská smlouva, zpracovatel osobních údajů, zpracovatel, DPA
  da: databehandleraftale, databehandler
  de: Auftragsverarbeitung, Auftragsverarbeitungsvertrag, AVV, Auftragsverarbeiter, AV-Vertrag, ADV
  el: σύμβαση επεξεργασίας δεδομένων, εκτελών την επεξεργασία
  en: data processing agreement, DPA, data processor, processor agreement
  es: contrato de encargo de tratamiento, encargado del tratamiento
  et: andmetöötlusleping, volitatud töötleja
  fi: tietojenkäsittelysopimus, henkilötietojen käsittelijä, käsittelysopimus, DPA, tietojenkäsittelysopimuksen, käsittelysopimuksen
  fr: accord de sous-traitance des données, contrat de traitement des données, sous-traitant RGPD
  ga: comhaontú próiseála sonraí, próiseálaí sonraí
  hr: ugovor o obradi podataka, izvršitelj obrade
  hu: adatfeldolgozói szerződés, adatfeldolgozó
  it: accordo sul trattamento dei dati, responsabile del trattamento
  lt: duomenų tvarkymo sutartis, duomenų tvarkytojas
  lv: datu apstrādes līgums, datu apstrādātājs
  mt: ftehim dwar l-ipproċessar tad-data, proċessur tad-data
  nl: verwerkersovereenkomst, ?verwerker, bewerkersovereenkomst
  pl: umowa powierzenia przetwarzania danych, podmiot przetwarzający, umowa powierzenia, powierzenie danych
  pt: acordo de tratamento de dados, subcontratante de dados
  ro: acord de prelucrare a datelor, persoană împuternicită de operator
  sk: zmluva o spracúvaní údajov
  sl: pogodba o obdelavi podatkov, obdelovalec podatkov
  sv: personuppgiftsbiträdesavtal, personuppgiftsbiträde, PUB-avtal, biträdesavtal
  see: GDPR, data controller, contract

data controller:
  bg: администратор на лични данни
  cs: správce osobních údajů, správce údajů
  da: dataansvarlig
  de: Verantwortlicher, Datenverantwortlicher, Verarbeitungsverzeichnis
  el: υπεύθυνος επεξεργασίας, αρχείο δραστηριοτήτων επεξεργασίας
  en: data controller, controller, records of processing activities
  es: responsable del tratamiento, registro de actividades de tratamiento
  et: vastutav töötleja
  fi: rekisterinpitäjä
  fr: responsable du traitement, responsable de traitement, registre des traitements, registre RGPD
  ga: rialaitheoir sonraí
  hr: voditelj obrade, evidencija obrade
  hu: adatkezelő, adatkezelési nyilvántartás
  it: titolare del trattamento, registro dei trattamenti
  lt: duomenų valdytojas
  lv: datu pārzinis, pārzinis
  mt: kontrollur tad-data
  nl: verwerkingsverantwoordelijke, verwerkingsregister
  pl: administrator danych, rejestr czynności przetwarzania
  pt: responsável pelo tratamento, registo de atividades de tratamento
  ro: operator de date, operator de date cu caracter personal
  sk: prevádzkovateľ osobných údajov
  sl: upravljavec podatkov, upravljavec osebnih podatkov
  sv: personuppgiftsansvarig, registerförteckning
  see: data processing agreement, data protection officer

data protection officer:
  bg: длъжностно лице по защита на данните, ДЛЗД, DPO
  cs: pověřenec pro ochranu osobních údajů, DPO, pověřenec, pověřenci
  da: databeskyttelsesrådgiver, DPO
  de: Datenschutzbeauftragter, Datenschutzbeauftragte, DSB
  el: υπεύθυνος προστασίας δεδομένων, ΥΠΔ, DPO, υπεύθυνος DPO
  en: data protection officer, DPO
  es: delegado de protección de datos, DPD, DPO, DPO externo
  et: andmekaitsespetsialist, DPO, andmekaitseametnik, andmekaitsespetsialisti
  fi: tietosuojavastaava
  fr: délégué à la protection des données, DPO, DPD, DPO externalisé
  ga: oifigeach cosanta sonraí, DPO
  hr: službenik za zaštitu podataka, DPO
  hu: adatvédelmi tisztviselő, DPO
  it: responsabile della protezione dei dati, RPD, DPO, DPO esterno
  lt: duomenų apsaugos pareigūnas, DAP, DPO
  lv: datu aizsardzības speciālists, DAS, DPO
  mt: uffiċjal tal-protezzjoni tad-data
  nl: functionaris gegevensbescherming, functionaris voor gegevensbescherming, DPO, FG
  pl: inspektor ochrony danych, IOD, inspektor danych osobowych
  pt: encarregado da proteção de dados, EPD, DPO, encarregado de dados, DPO externo
  ro: responsabil cu protecția datelor, DPO, ofițer de protecție, DPO extern
  sk: zodpovedná osoba za ochranu údajov, DPO, zodpovedná osoba
  sl: pooblaščena oseba za varstvo podatkov, DPO, pooblaščenka za podatke
  sv: dataskyddsombud, DSO
  see: data protection, supervisory authority

data protection impact assessment:
  bg: оценка на въздействието върху защитата на данните, ОВЗД
  cs: posouzení vlivu na ochranu osobních údajů, DPIA
  da: konsekvensanalyse vedrørende databeskyttelse, DPIA
  de: Datenschutz-Folgenabschätzung, DSFA
  el: εκτίμηση αντικτύπου για την προστασία δεδομένων, ΕΑΠΔ, εκτίμηση αντικτύπου, DPIA
  en: data protection impact assessment, DPIA, privacy impact assessment
  es: evaluación de impacto de protección de datos, EIPD
  et: andmekaitsealane mõjuhinnang, DPIA, andmekaitse mõjuhinnang
  fi: tietosuojaa koskeva vaikutustenarviointi, DPIA
  fr: analyse d'impact sur la protection des données, AIPD
  ga: measúnú tionchair ar chosaint sonraí, DPIA
  hr: procjena učinka na zaštitu podataka, DPIA
  hu: adatvédelmi hatásvizsgálat
  it: valutazione d'impatto sulla protezione dei dati, DPIA
  lt: poveikio duomenų apsaugai vertinimas, PDAV
  lv: novērtējums par ietekmi uz datu aizsardzību, NIDA
  mt: valutazzjoni tal-impatt fuq il-protezzjoni tad-data
  nl: gegevensbeschermingseffectbeoordeling, DPIA
  pl: ocena skutków dla ochrony danych, DPIA
  pt: avaliação de impacto sobre a proteção de dados, AIPD
  ro: evaluarea impactului asupra protecției datelor, DPIA
  sk: posúdenie vplyvu na ochranu údajov, DPIA
  sl: ocena učinka na varstvo podatkov, DPIA
  sv: konsekvensbedömning avseende dataskydd, DPIA
  see: GDPR, risk management

international data transfer:
  bg: предаване на данни на трети държави, стандартни договорни клаузи
  cs: předávání údajů do třetích zemí, standardní smluvní doložky
  da: overførsel til tredjelande, standardkontraktbestemmelser
  de: Drittlandübermittlung, Datenübermittlung in Drittländer, Standardvertragsklauseln
  el: διαβίβαση δεδομένων σε τρίτες χώρες, τυποποιημένες συμβατικές ρήτρες
  en: international data transfer, third-country transfer, standard contractual clauses, adequacy decision
  es: transferencia internacional de datos, cláusulas contractuales tipo
  et: andmete edastamine kolmandasse riiki, lepingu tüüptingimused
  fi: tietojen siirto kolmansiin maihin, vakiosopimuslausekkeet
  fr: transfert international de données, transfert hors UE, clauses contractuelles types
  ga: aistriú idirnáisiúnta sonraí, clásail chonarthacha chaighdeánacha
  hr: prijenos podataka u treće zemlje, standardne ugovorne klauzule
  hu: nemzetközi adattovábbítás, általános szerződési feltételek adattovábbításhoz
  it: trasferimento di dati all'estero, trasferimento extra UE, clausole contrattuali tipo
  lt: duomenų perdavimas į trečiąsias šalis, standartinės sutarčių sąlygos
  lv: datu nosūtīšana uz trešām valstīm, līguma standartklauzulas
  mt: trasferiment internazzjonali tad-data, klawżoli kuntrattwali standard
  nl: internationale doorgifte, doorgifte aan derde landen, modelcontractbepalingen
  pl: przekazywanie danych do państw trzecich, standardowe klauzule umowne
  pt: transferência internacional de dados, cláusulas contratuais-tipo
  ro: transfer internațional de date, clauze contractuale standard
  sk: prenos údajov do tretích krajín, štandardné zmluvné doložky
  sl: prenos podatkov v tretje države, standardna pogodbena določila
  sv: överföring till tredjeland, standardavtalsklausuler
  see: data residency, GDPR, extraterritorial access

right to erasure:
  bg: право на изтриване, право да бъдеш забравен, изтриване на профил
  cs: právo na výmaz, právo být zapomenut, smazat mé údaje, vymazání údajů
  da: ret til sletning, ret til at blive glemt, slette mine data
  de: Recht auf Löschung, Recht auf Vergessenwerden, Daten löschen lassen
  el: δικαίωμα διαγραφής, δικαίωμα στη λήθη, διαγραφή προσωπικών δεδομένων
  en: right to erasure, right to be forgotten, erase my data
  es: derecho de supresión, derecho al olvido, olvido digital
  et: õigus andmete kustutamisele, õigus olla unustatud
  fi: oikeus tulla unohdetuksi, oikeus poistaa tiedot, poistaa omat tiedot
  fr: droit à l'effacement, droit à l'oubli, supprimer mes données, déréférencement
  ga: ceart chun léirscriosta, ceart go ndéanfaí dearmad ort
  hr: pravo na brisanje, pravo na zaborav, brisanje mojih podataka, brisanje računa
  hu: törléshez való jog, elfeledtetéshez való jog, adataim törlése
  it: diritto alla cancellazione, diritto all'oblio, cancellare i miei dati, oblio
  lt: teisė būti pamirštam, teisė ištrinti duomenis
  lv: tiesības tikt aizmirstam, tiesības uz dzēšanu
  mt: dritt għat-tħassir, dritt li wieħed jintesa
  nl: recht op vergetelheid, recht op gegevenswissing, gegevens laten verwijderen
  pl: prawo do usunięcia danych, prawo do bycia zapomnianym, usunąć moje dane, usunięcie konta
  pt: direito ao apagamento, direito a ser esquecido, apagar os meus dados
  ro: dreptul la ștergerea datelor, dreptul de a fi uitat, ștergerea datelor mele
  sk: právo na vymazanie, právo na zabudnutie, vymazať moje údaje
  sl: pravica do izbrisa, pravica do pozabe, izbris mojih podatkov, izbris računa
  sv: rätten att bli bortglömd, rätt till radering, radera mina uppgifter
  see: data subject rights, data erasure

data subject rights:
  bg: права на субекта на данни, право на достъп до данни
  cs: práva subjektu údajů, právo na přístup k údajům
  da: registreredes rettigheder, indsigtsret
  de: Betroffenenrechte, Auskunftsrecht, Datenauskunft, Selbstauskunft, Auskunft über Daten
  el: δικαιώματα υποκειμένου των δεδομένων, δικαίωμα πρόσβασης
  en: data subject rights, right of access, subject access request
  es: derechos de los interesados, derecho de acceso
  et: andmesubjekti õigused, õigus andmetega tutvuda
  fi: rekisteröidyn oikeudet, tarkastusoikeus, tarkastusoikeuden
  fr: droits des personnes concernées, droit d'accès
  ga: cearta ábhair sonraí, ceart rochtana
  hr: prava ispitanika, pravo na pristup podacima
  hu: érintetti jogok, hozzáférési jog
  it: diritti dell'interessato, diritto di accesso
  lt: duomenų subjekto teisės, teisė susipažinti su duomenimis
  lv: datu subjekta tiesības, piekļuves tiesības saviem datiem
  mt: drittijiet tas-suġġett tad-data, dritt ta' aċċess
  nl: rechten van betrokkenen, inzagerecht, recht op inzage
  pl: prawa podmiotów danych, prawo dostępu do danych
  pt: direitos dos titulares, direito de acesso
  ro: drepturile persoanei vizate, drept de acces
  sk: práva dotknutej osoby, právo na prístup k údajom
  sl: pravice posameznika, pravica do seznanitve
  sv: registrerades rättigheter, registerutdrag
  see: GDPR, right to erasure, data portability

data portability:
  bg: преносимост на данните
  cs: přenositelnost údajů, přenositelnost dat
  da: dataportabilitet
  de: Datenübertragbarkeit, Datenportabilität, Datenmitnahme
  el: φορητότητα δεδομένων
  en: data portability, portability
  es: portabilidad de los datos, portabilidad de datos
  et: andmete ülekantavus, andmete teisaldatavus
  fi: tietojen siirrettävyys, siirto-oikeus, siirto-oikeuden
  fr: portabilité des données
  ga: iniomparthacht sonraí
  hr: prenosivost podataka
  hu: adathordozhatóság
  it: portabilità dei dati
  lt: duomenų perkeliamumas
  lv: datu pārnesamība, datu pārnesība
  mt: portabbiltà tad-data
  nl: gegevensoverdraagbaarheid, dataportabiliteit, overdraagbaarheid van gegevens
  pl: przenoszenie danych, przenoszalność danych
  pt: portabilidade dos dados, portabilidade de dados
  ro: portabilitatea datelor
  sk: prenosnosť údajov
  sl: prenosljivost podatkov
  sv: dataportabilitet
  see: provider switching, vendor lock-in, Data Act

supervisory authority:
  bg: надзорен орган, регулатор, Комисия за защита на личните данни, КЗЛД
  cs: dozorový úřad, regulátor, Úřad pro ochranu osobních údajů, ÚOOÚ
  da: tilsynsmyndighed, Datatilsynet
  de: Aufsichtsbehörde, Datenschutzaufsicht, Regulierungsbehörde
  el: εποπτική αρχή, ρυθμιστική αρχή, Αρχή Προστασίας Δεδομένων, ΑΠΔΠΧ
  en: supervisory authority, regulator, data protection authority, regulators, data watchdog, privacy regulator
  es: autoridad de control, regulador, AEPD, Agencia de Protección, organismo regulador
  et: järelevalveasutus, Andmekaitse Inspektsioon, AKI, järelevalveasutused
  fi: valvontaviranomainen, tietosuojavaltuutettu, valvontaviranomaisen
  fr: autorité de contrôle, régulateur, CNIL, plainte CNIL
  ga: údarás maoirseachta, rialálaí, an Coimisiún um Chosaint Sonraí
  hr: nadzorno tijelo, regulator, AZOP
  hu: felügyeleti hatóság, NAIH
  it: autorità di controllo, autorità garante, Garante privacy, autorità garante privacy, ?garante
  lt: priežiūros institucija, reguliuotojas, duomenų apsaugos inspekcija, VDAI
  lv: uzraudzības iestāde, regulators, Datu valsts inspekcija, uzraudzības iestāžu
  mt: awtorità superviżorja, regolatur, IDPC
  nl: toezichthoudende autoriteit, toezichthouder, Autoriteit Persoonsgegevens, GBA, Gegevensbeschermingsautoriteit, ?toezicht
  pl: organ nadzorczy, regulator, UODO, Urząd Ochrony Danych
  pt: autoridade de controlo, regulador, CNPD, entidade reguladora, reguladores
  ro: autoritate de supraveghere, autoritate de reglementare, ANSPDCP
  sk: dozorný orgán, regulátor, Úrad na ochranu osobných údajov, ÚOOÚ
  sl: nadzorni organ, regulator, Informacijski pooblaščenec, IP RS
  sv: tillsynsmyndighet, Integritetsskyddsmyndigheten, IMY
  see: data protection, inspection

data usage contract:
  bg: договор за използване на данни, условия за ползване на данни
  cs: smlouva o užívání dat, podmínky užití dat
  da: databrugsaftale, vilkår for brug af data
  de: Datennutzungsvertrag, Nutzungsrichtlinie, Datennutzung
  el: σύμβαση χρήσης δεδομένων, όροι χρήσης δεδομένων
  en: data usage contract, data sharing agreement, usage policy, data use agreement
  es: contrato de uso de datos, acuerdo de uso de datos, política de uso
  et: andmete kasutamise leping, andmekasutustingimused
  fi: datan käyttösopimus, datan käyttöehdot
  fr: contrat d'utilisation des données, politique d'usage des données
  ga: conradh úsáide sonraí
  hr: ugovor o korištenju podataka, uvjeti korištenja podataka
  hu: adatfelhasználási szerződés, adatfelhasználási feltételek
  it: contratto di utilizzo dei dati, politica di utilizzo dei dati
  lt: duomenų naudojimo sutartis, duomenų naudojimo sąlygos
  lv: datu izmantošanas līgums, datu izmantošanas noteikumi
  mt: kuntratt dwar l-użu tad-data
  nl: datagebruiksovereenkomst, gebruiksvoorwaarden data
  pl: umowa o korzystanie z danych, warunki korzystania z danych
  pt: contrato de utilização de dados, política de utilização de dados
  ro: contract de utilizare a datelor, condiții de utilizare a datelor
  sk: zmluva o používaní údajov, podmienky používania údajov
  sl: pogodba o uporabi podatkov, pogoji uporabe podatkov
  sv: dataanvändningsavtal, villkor för dataanvändning
  see: data sharing, contract, licence

Data Governance Act:
  bg: Акт за управление на данните, посредник при споделяне на данни
  cs: akt o správě dat, zprostředkování dat
  da: forordning om datastyring, dataformidling
  de: Daten-Governance-Rechtsakt, Datenvermittlungsdienst, Datentreuhänder, DGA
  el: πράξη για τη διακυβέρνηση δεδομένων, διαμεσολάβηση δεδομένων
  en: Data Governance Act, DGA, data intermediary, data trustee, data altruism
  es: Reglamento de Gobernanza de Datos, intermediación de datos, altruismo de datos
  et: andmehalduse määrus, andmevahendusteenus, andmehalduse määrused, andmevahendusteenused
  fi: datanhallinta-asetus, datanvälityspalvelu, datanhallinta-asetuksen
  fr: règlement sur la gouvernance des données, intermédiation de données, altruisme des données
  ga: an Gníomh um Rialachas Sonraí, idirghabháil sonraí
  hr: Akt o upravljanju podacima, usluga podatkovnog posredovanja
  hu: adatkormányzási rendelet, adatközvetítő szolgáltatás
  it: regolamento sulla governance dei dati, intermediazione dei dati, altruismo dei dati
  lt: Duomenų valdymo aktas, duomenų tarpininkavimas
  lv: Datu pārvaldības akts, datu starpniecība
  mt: Att dwar il-Governanza tad-Data, intermedjazzjoni tad-data
  nl: datagovernanceverordening, databemiddelingsdienst, data-altruïsme
  pl: akt w sprawie zarządzania danymi, pośrednictwo danych
  pt: Regulamento Governação de Dados, intermediação de dados
  ro: Regulamentul privind guvernanța datelor, intermediere de date
  sk: akt o správe údajov
  sl: akt o upravljanju podatkov, podatkovno posredovanje
  sv: dataförvaltningsakten, dataförmedlingstjänst
  see: Data Act, data sharing, data governance

Data Act:
  bg: Акт за данните
  cs: akt o datech, nařízení o datech
  da: dataforordningen, Data Act
  de: Data Act, Datenverordnung, Datengesetz
  el: πράξη για τα δεδομένα, κανονισμός για τα δεδομένα
  en: Data Act, EU Data Act
  es: Reglamento de Datos, Ley de Datos
  et: andmemäärus, andmemäärused
  fi: datasäädös, data-asetus, datasäädöksen, data-asetuksen
  fr: règlement sur les données, Data Act
  ga: an Gníomh Sonraí
  hr: Akt o podacima
  hu: adatrendelet, adatmegosztási rendelet, adatrendeletek
  it: regolamento sui dati, Data Act
  lt: Duomenų aktas
  lv: Datu akts
  mt: Att dwar id-Data
  nl: dataverordening, Data Act
  pl: akt w sprawie danych, Data Act
  pt: Regulamento dos Dados, Data Act
  ro: Regulamentul privind datele, Legea datelor
  sk: akt o údajoch
  sl: akt o podatkih
  sv: dataförordningen, dataakten
  see: Data Governance Act, provider switching, data portability

AI regulation:
  bg: Акт за изкуствения интелект, регулиране на изкуствения интелект
  cs: akt o umělé inteligenci, regulace umělé inteligence
  da: forordning om kunstig intelligens, AI-forordningen
  de: KI-Verordnung, AI Act, KI-Gesetz, KI-Regulierung
  el: πράξη για την τεχνητή νοημοσύνη, κανονισμός τεχνητής νοημοσύνης, AI Act
  en: AI regulation, AI Act, high-risk AI, AI law, EU AI Act, AI rules
  es: Reglamento de Inteligencia Artificial, Ley de IA, RIA, AI Act, ley de inteligencia artificial, regulación de IA
  et: tehisintellekti määrus, AI Act, AI määrus
  fi: tekoälysäädös, tekoälyasetus, tekoälysäädöksen, tekoälyasetuksen
  fr: règlement sur l'intelligence artificielle, AI Act, règlement IA, loi sur l'IA, réglementation de l'IA, IA Act
  ga: an Gníomh um Intleacht Shaorga, rialáil intleachta saorga, AI Act
  hr: Akt o umjetnoj inteligenciji, regulacija umjetne inteligencije
  hu: mesterséges intelligenciáról szóló rendelet, MI-rendelet
  it: regolamento sull'intelligenza artificiale, AI act, legge sull'IA, normativa IA
  lt: Dirbtinio intelekto aktas, DI aktas, AI aktas, DI reglamentas
  lv: Mākslīgā intelekta akts, MI akts, AI akts
  mt: Att dwar l-Intelliġenza Artifiċjali, Att dwar l-IA, AI Act
  nl: AI-verordening, AI Act, AI-wet
  pl: akt w sprawie sztucznej inteligencji, AI Act, akt o AI
  pt: Regulamento da Inteligência Artificial, AI Act, lei da IA, lei da inteligência artificial, regulamento IA
  ro: Regulamentul privind inteligența artificială, Legea IA, legea inteligenței artificiale
  sk: akt o umelej inteligencii, regulácia umelej inteligencie
  sl: akt o umetni inteligenci, uredba o umetni inteligenci
  sv: AI-förordningen, AI-akten, AI-lagen
  see: artificial intelligence, trustworthy AI

Digital Services Act:
  bg: Акт за цифровите услуги, Акт за цифровите пазари
  cs: akt o digitálních službách, akt o digitálních trzích
  da: forordning om digitale tjenester, forordning om digitale markeder
  de: Gesetz über digitale Dienste, Gesetz über digitale Märkte, DSA, DMA
  el: πράξη για τις ψηφιακές υπηρεσίες, πράξη για τις ψηφιακές αγορές, DSA, DMA
  en: Digital Services Act, Digital Markets Act, DSA, DMA
  es: Reglamento de Servicios Digitales, Reglamento de Mercados Digitales, RSD
  et: digiteenuste määrus, digiturgude määrus, digiteenuste määrused, digiturgude määrused
  fi: digipalvelusäädös, digimarkkinasäädös, digipalvelusäädöksen, digimarkkinasäädöksen
  fr: règlement sur les services numériques, règlement sur les marchés numériques, DSA, DMA
  ga: an Gníomh um Sheirbhísí Digiteacha, an Gníomh um Margaí Digiteacha
  hr: Akt o digitalnim uslugama, Akt o digitalnim tržištima
  hu: digitális szolgáltatásokról szóló rendelet, digitális piacokról szóló rendelet
  it: regolamento sui servizi digitali, regolamento sui mercati digitali, DSA, DMA
  lt: Skaitmeninių paslaugų aktas, Skaitmeninių rinkų aktas
  lv: Digitālo pakalpojumu akts, Digitālo tirgu akts
  mt: Att dwar is-Servizzi Diġitali, Att dwar is-Swieq Diġitali
  nl: digitaledienstenverordening, digitalemarktenverordening, DSA, DMA
  pl: akt o usługach cyfrowych, akt o rynkach cyfrowych, DSA, DMA
  pt: Regulamento dos Serviços Digitais, Regulamento dos Mercados Digitais
  ro: Regulamentul privind serviciile digitale, Regulamentul privind piețele digitale
  sk: akt o digitálnych službách, akt o digitálnych trhoch
  sl: akt o digitalnih storitvah, akt o digitalnih trgih
  sv: förordningen om digitala tjänster, förordningen om digitala marknader
  see: content moderation, competition law

NIS2 directive:
  bg: директива NIS2, закон за киберсигурност
  cs: směrnice NIS2, zákon o kybernetické bezpečnosti
  da: NIS2-direktivet, NIS2, NIS 2
  de: NIS-2-Richtlinie, NIS2, NIS2-Umsetzungsgesetz, IT-Sicherheitsgesetz
  el: οδηγία NIS2, νόμος για την κυβερνοασφάλεια, NIS2
  en: NIS2 directive, NIS2, cybersecurity law
  es: Directiva NIS2, ley de ciberseguridad, NIS2, NIS 2
  et: NIS2 direktiiv, küberturvalisuse seadus, küberturvalisuse seadused
  fi: NIS2-direktiivi, kyberturvallisuuslaki, kyberturvallisuuslain
  fr: directive NIS2, NIS 2, loi cybersécurité, NIS2, directive NIS
  ga: Treoir NIS2, dlí cibearshlándála
  hr: direktiva NIS2, zakon o kibernetičkoj sigurnosti
  hu: NIS2 irányelv, kiberbiztonsági törvény
  it: direttiva NIS2, legge sulla cibersicurezza, NIS2, NIS 2, decreto NIS
  lt: TIS2 direktyva, NIS2, kibernetinio saugumo įstatymas
  lv: NIS2 direktīva, nacionālās kiberdrošības likums
  mt: direttiva NIS2, liġi taċ-ċibersigurtà
  nl: NIS2-richtlijn, Cyberbeveiligingswet, NIS2
  pl: dyrektywa NIS2, ustawa o krajowym systemie cyberbezpieczeństwa
  pt: Diretiva SRI 2, Diretiva NIS2, lei da cibersegurança, NIS2, NIS 2
  ro: Directiva NIS2, legea securității cibernetice, NIS2, NIS 2
  sk: smernica NIS2, zákon o kybernetickej bezpečnosti
  sl: direktiva NIS2, zakon o informacijski varnosti
  sv: NIS2-direktivet, cybersäkerhetslagen, NIS 2
  see: critical infrastructure, cybersecurity, Cyber Resilience Act

Cyber Resilience Act:
  bg: Акт за киберустойчивост
  cs: akt o kybernetické odolnosti
  da: forordning om cyberrobusthed, Cyber Resilience Act
  de: Cyberresilienz-Verordnung, Cyber Resilience Act, CRA
  el: πράξη για την κυβερνοανθεκτικότητα
  en: Cyber Resilience Act, CRA
  es: Reglamento de Ciberresiliencia, Ley de Ciberresiliencia
  et: küberkerksuse määrus, küberkerksuse määrused
  fi: kyberkestävyyssäädös, kyberkestävyyssäädöksen
  fr: règlement sur la cyberrésilience, Cyber Resilience Act, CRA
  ga: an Gníomh um Chibear-Athléimneacht
  hr: Akt o kiberotpornosti
  hu: kiberrezilienciáról szóló rendelet
  it: regolamento sulla ciberresilienza, Cyber Resilience Act, CRA
  lt: Kibernetinio atsparumo aktas
  lv: Kibernoturības akts
  mt: Att dwar iċ-Ċiberreżiljenza
  nl: verordening cyberweerbaarheid, Cyber Resilience Act
  pl: akt o cyberodporności, Cyber Resilience Act
  pt: Regulamento de Ciber-Resiliência
  ro: Regulamentul privind reziliența cibernetică
  sk: akt o kybernetickej odolnosti
  sl: akt o kibernetski odpornosti
  sv: cyberresiliensförordningen, cyberresiliensakten
  see: NIS2 directive, application security

DORA:
  bg: DORA, цифрова оперативна устойчивост
  cs: DORA, digitální provozní odolnost
  da: DORA, digital operationel modstandsdygtighed
  de: DORA, digitale operationale Resilienz
  el: DORA, ψηφιακή επιχειρησιακή ανθεκτικότητα
  en: DORA, Digital Operational Resilience Act
  es: DORA, resiliencia operativa digital
  et: DORA, digitaalne tegevuskerksus
  fi: DORA, digitaalinen häiriönsietokyky
  fr: DORA, résilience opérationnelle numérique
  ga: DORA, athléimneacht oibríochtúil dhigiteach
  hr: DORA, digitalna operativna otpornost
  hu: DORA, digitális működési reziliencia
  it: DORA, resilienza operativa digitale
  lt: DORA, skaitmeninis veiklos atsparumas
  lv: DORA, digitālās darbības noturība
  mt: DORA, reżiljenza operazzjonali diġitali
  nl: DORA, digitale operationele weerbaarheid
  pl: DORA, operacyjna odporność cyfrowa
  pt: DORA, resiliência operacional digital
  ro: DORA, reziliență operațională digitală
  sk: DORA, digitálna prevádzková odolnosť
  sl: DORA, digitalna operativna odpornost
  sv: DORA, digital operativ motståndskraft
  see: resilience, bank, NIS2 directive

liability:
  bg: отговорност за вреди, гаранционна отговорност
  cs: odpovědnost za škodu
  da: erstatningsansvar, hæftelse, erstatning
  de: Haftung, Schadensersatz, haftbar
  el: ευθύνη για ζημίες, αποζημίωση, ευθύνη
  en: liability, compensation for damages, liable, legal responsibility
  es: responsabilidad civil, ?responsabilidad, daños y perjuicios, responsabilidad legal
  et: vastutus kahju eest, kahjuhüvitis, vastutus, kahju hüvitis, kahjutasu
  fi: vahingonkorvausvastuu, vahingonkorvaus, ?vastuu, korvausvastuu, vahingonkorvauksen
  fr: responsabilité civile, dommages et intérêts, ?responsabilité, responsabilité juridique
  ga: dliteanas, dliteanais
  hr: odgovornost za štetu, naknada štete
  hu: felelősség, felelős, kártérítési felelősség
  it: responsabilità civile, ?responsabilità, ?risarcimento, responsabilità legale
  lt: atsakomybė už žalą, atsakomybė, kompensacija už žalą
  lv: atbildība par zaudējumiem, zaudējumu atlīdzība, atbildība, kompensācija
  mt: responsabbiltà, kumpens għad-danni, danni
  nl: aansprakelijkheid
  pl: odpowiedzialność cywilna
  pt: responsabilidade civil, ?responsabilidade, danos e prejuízos, indemnização civil
  ro: răspundere civilă, ?răspundere, ?responsabilitate, daune morale
  sk: zodpovednosť za škodu
  sl: odgovornost za škodo
  sv: ansvarsskyldighet, skadestånd, skadeståndsansvar, ansvarig
  see: contract, liability insurance, consumer protection

confidentiality:
  bg: поверителност, споразумение за поверителност, NDA, NDA договор
  cs: mlčenlivost, dohoda o mlčenlivosti, důvěrnost, NDA, mlčenlivý, NDA smlouva, důvěrné informace
  da: fortrolighed, fortrolighedsaftale, tavshedspligt, NDA, hemmeligholdelse
  de: Vertraulichkeit, Geheimhaltungsvereinbarung, Verschwiegenheit, NDA, Geheimhaltung, Schweigepflicht, Verschwiegenheitserklärung
  el: εμπιστευτικότητα, συμφωνία εμπιστευτικότητας, NDA, εχεμύθεια
  en: confidentiality, non-disclosure agreement, NDA, NDAs, non-disclosure
  es: confidencialidad, acuerdo de confidencialidad, NDA, secreto profesional, cláusula de confidencialidad
  et: konfidentsiaalsus, konfidentsiaalsusleping, NDA, saladuse hoidmine, vaikimiskohustus, vaikimiskohustused
  fi: luottamuksellisuus, salassapitosopimus, NDA, salassapito, vaitiolovelvollisuus, salassapitovelvollisuus, luottamuksellisuuden
  fr: confidentialité, accord de confidentialité, NDA, clause de confidentialité, accord de non-divulgation, secret professionnel
  ga: rúndacht, comhaontú neamhnochta, NDA, rúndachta
  hr: povjerljivost, ugovor o povjerljivosti, NDA, čuvanje tajne, NDA ugovor
  hu: titoktartás, titoktartási megállapodás, bizalmasság, NDA, titoktartási nyilatkozat, titoktartási szerződés
  it: accordo di riservatezza, obbligo di riservatezza, NDA, riservatezza aziendale, segreto professionale, patto di riservatezza
  lt: konfidencialumas, konfidencialumo sutartis, NDA
  lv: konfidencialitāte, konfidencialitātes līgums, NDA
  mt: kunfidenzjalità, ftehim ta' kunfidenzjalità, NDA
  nl: vertrouwelijkheid, geheimhoudingsovereenkomst, NDA, geheimhouding, zwijgplicht, beroepsgeheim
  pl: poufność, umowa o poufności, NDA, tajemnica, klauzula poufności, umowa NDA
  pt: confidencialidade, acordo de confidencialidade, NDA, sigilo, segredo profissional, cláusula de confidencialidade
  ro: confidențialitate, acord de confidențialitate, NDA, clauză de confidențialitate, secret profesional
  sk: dôvernosť, dohoda o mlčanlivosti, NDA, mlčanlivosť
  sl: zaupnost, pogodba o nerazkrivanju, NDA, molčečnost, NDA pogodba
  sv: konfidentialitet, sekretessavtal, tystnadsplikt, NDA, hemlighålla, sekretessförbindelse
  see: trade secret, security classification

trade secret:
  bg: търговска тайна
  cs: obchodní tajemství
  da: forretningshemmelighed, erhvervshemmelighed
  de: Geschäftsgeheimnis, Betriebsgeheimnis, Firmengeheimnis
  el: εμπορικό απόρρητο, επιχειρηματικό απόρρητο
  en: trade secret, business secret
  es: secreto comercial, secreto empresarial
  et: ärisaladus
  fi: liikesalaisuus, liikesalaisuuden
  fr: secret des affaires, secret d'affaires
  ga: rún trádála
  hr: poslovna tajna
  hu: üzleti titok
  it: segreto commerciale, segreto aziendale
  lt: komercinė paslaptis
  lv: komercnoslēpums
  mt: sigriet kummerċjali
  nl: bedrijfsgeheim
  pl: tajemnica przedsiębiorstwa, tajemnica handlowa
  pt: segredo comercial
  ro: secret comercial
  sk: obchodné tajomstvo
  sl: poslovna skrivnost
  sv: företagshemlighet, affärshemlighet
  see: confidentiality, intellectual property

intellectual property:
  bg: интелектуална собственост, права на интелектуална собственост
  cs: duševní vlastnictví, průmyslové vlastnictví
  da: immaterielle rettigheder, intellektuel ejendomsret
  de: geistiges Eigentum, gewerblicher Rechtsschutz, Schutzrecht
  el: διανοητική ιδιοκτησία, πνευματική ιδιοκτησία, πνευματική περιουσία
  en: intellectual property, IP rights, industrial property
  es: propiedad intelectual, propiedad industrial
  et: intellektuaalomand, tööstusomand
  fi: immateriaalioikeus, immateriaalioikeudet, teollisoikeus, teollisoikeuden
  fr: propriété intellectuelle, propriété industrielle, PI
  ga: maoin intleachtúil, maoin thionsclaíoch
  hr: intelektualno vlasništvo, industrijsko vlasništvo
  hu: szellemi tulajdon, iparjogvédelem, iparjogvédelmi
  it: proprietà intellettuale, proprietà industriale
  lt: intelektinė nuosavybė, pramoninė nuosavybė
  lv: intelektuālais īpašums, rūpnieciskais īpašums
  mt: proprjetà intellettwali, proprjetà industrijali
  nl: intellectuele eigendom, intellectueel eigendom, industriële eigendom
  pl: własność intelektualna, własność przemysłowa
  pt: propriedade intelectual, propriedade industrial
  ro: proprietate intelectuală, proprietate industrială
  sk: duševné vlastníctvo, priemyselné vlastníctvo
  sl: intelektualna lastnina, industrijska lastnina
  sv: immateriella rättigheter, immaterialrätt, industriell äganderätt
  see: copyright, patent, trademark

copyright:
  bg: авторско право, авторски права, авторски, copyright
  cs: autorské právo, autorská práva, autorský, copyright, autorský zákon
  da: ophavsret, copyright, KODA, rettigheder til billeder
  de: Urheberrecht, Urheberrechte, Copyright, Urheber, GEMA
  el: πνευματικά δικαιώματα, δικαίωμα δημιουργού, copyright, συγγραφικά δικαιώματα
  en: copyright, author's rights, related rights, royalty collection
  es: derechos de autor, derecho de autor, copyright, SGAE
  et: autoriõigus, autoriõigused, copyright, autorikaitse
  fi: tekijänoikeus, tekijänoikeudet, copyright, Teosto, tekijänoikeuslaki, tekijänoikeuslain
  fr: droit d'auteur, droits d'auteur, droits voisins, copyright, SACEM
  ga: cóipcheart, cóipchirt
  hr: autorsko pravo, autorska prava, autorski, copyright
  hu: szerzői jog, szerzői jogok, copyright, szerző jogai, Artisjus
  it: diritto d'autore, diritti d'autore, copyright, SIAE
  lt: autorių teisės, autorių teisė, copyright, LATGA
  lv: autortiesības, copyright, AKKA LAA
  mt: drittijiet tal-awtur, copyright
  nl: auteursrecht, auteursrechten, copyright, Buma Stemra
  pl: prawo autorskie, prawa autorskie, autorski, copyright, autorskiego
  pt: direitos de autor, direito autoral, copyright
  ro: drepturi de autor, drept de autor, copyright, ORDA
  sk: autorské právo, autorské práva, autorský, copyright, autorský zákon
  sl: avtorska pravica, avtorske pravice, avtorski, copyright
  sv: upphovsrätt, copyright, STIM, upphovsman
  see: intellectual property, licence, public domain

patent:
  bg: патент, патенти, изобретение, изобретения, патентен, изобретател, патентовам
  cs: patent, patenty, vynález, patentový, vynálezce
  da: patent, patenter, opfindelse, patentansøgning
  de: Patent, Patente, Erfindung, Gebrauchsmuster, Patentanmeldung, Patentamt
  el: δίπλωμα ευρεσιτεχνίας, πατέντα, εφεύρεση, εφευρέτης
  en: patent, patents, invention, patent application, inventor
  es: patente, patentes, invención, inventos, registrar patente, inventor
  et: patent, leiutis, patendid, leiutised, leiutaja, patendiamet, patendiameti
  fi: patentti, keksintö, patenttihakemus, keksijä, keksiä, keksinnön, patenttihakemuksen
  fr: brevet, brevets, invention, dépôt de brevet, inventeur
  ga: paitinn, aireagán, paitinní, aireagáin
  hr: patent, izum, izumitelj, patentirati
  hu: szabadalom, találmány, szabadalmak, feltaláló
  it: brevetto, brevetti, invenzione, inventore, deposito brevetto
  lt: patentas, išradimas
  lv: patents, izgudrojums
  mt: privattiva, invenzjoni, patent
  nl: octrooi, patent, uitvinding, uitvinder, octrooi aanvragen
  pl: patent, patenty, wynalazek, wynalazki, opatentować, urząd patentowy
  pt: patente, patentes, invenção, inventor, invenções, registo de patente
  ro: brevet, brevet de invenție, invenție
  sk: patent, patenty, vynález, patentový, vynálezca, patentovať
  sl: patent, izum, izumitelj, patentirati
  sv: patent, uppfinning, patentansökan, uppfinna
  see: intellectual property, innovation

public domain:
  bg: обществено достояние, CC0
  cs: volné dílo, public domain, CC0
  da: offentlig ejendom, fri af ophavsret, CC0
  de: gemeinfrei, Gemeinfreiheit, CC0
  el: κοινό κτήμα, δημόσιος τομέας έργων, CC0
  en: public domain, CC0, copyright-free
  es: dominio público, CC0
  et: vaba kasutus, üldkasutatav omand, CC0
  fi: vapaa tekijänoikeudesta, public domain, CC0
  fr: libre de droits, CC0
  ga: fearann poiblí, CC0
  hr: javna domena, javno dobro, CC0
  hu: közkincs, CC0
  it: pubblico dominio, dominio pubblico, CC0
  lt: viešoji nuosavybė, viešasis turtas, CC0
  lv: publiskais īpašums, CC0
  mt: dominju pubbliku, CC0
  nl: publiek domein, rechtenvrij, CC0
  pl: domena publiczna, CC0
  pt: domínio público, CC0
  ro: CC0, domeniul public al operelor, liber de drepturi
  sk: voľné dielo, public domain, CC0
  sl: javna last, CC0
  sv: fri från upphovsrätt, allmän egendom, CC0
  see: copyright, open licence

counterfeit:
  bg: фалшива стока, фалшифициране, пиратство, менте, ментета, фалшив, пиратски
  cs: padělek, padělání, pirátství, padělky, falešné zboží, pirátský
  da: forfalskning, varemærkeforfalskning, piratkopiering, kopivarer, falsk, efterligning, falske varer
  de: Produktpiraterie, Fälschung, Plagiat, Raubkopie, gefälscht, Fake
  el: απομίμηση, παραποίηση, πειρατεία, μαϊμού
  en: counterfeit, counterfeiting, piracy, copyright infringement, fake goods, fakes, pirated
  es: falsificación, falsificaciones, piratería, falsificado, productos falsos, imitaciones
  et: võltsing, võltsimine, piraatlus, võltskaup, võltsitud, võltsimise, võltskauba
  fi: väärennös, tuoteväärennös, piratismi, väärennetty, väärennökset, kopio tuotteesta, tuoteväärennöksen
  fr: contrefaçon, contrefaçons, piratage d'œuvres, plagiat, contrefait, faux produits, produit contrefait
  ga: góchumadh, earraí góchumtha, píoráideacht
  hr: krivotvorina, krivotvorenje, piratstvo, lažna roba, falsifikat, kopija robe, piratski
  hu: hamisítvány, hamisítás, kalózkodás, hamis, utánzat, hamisított, kamu
  it: contraffazione, merce contraffatta, pirateria, contraffatto, ?falsi, prodotti falsi, merce falsa
  lt: klastotė, klastojimas, piratavimas, padirbtas, klastočių
  lv: viltojums, viltošana, pirātisms, viltots
  mt: falsifikazzjoni, oġġetti foloz, piraterija, falz, foloz
  nl: namaak, vervalsing, piraterij, nep, ?vals, vervalst
  pl: podróbka, fałszerstwo, piractwo, fałszywy, nielegalna kopia, podróbek
  pt: contrafação, falsificação, pirataria, contrafeito, produtos falsos, falsificado, falsificações
  ro: contrafacere, falsificare, piraterie, falsuri, produse contrafăcute, marfă falsă
  sk: falzifikát, falšovanie, pirátstvo, falošný tovar, napodobenina, pirátsky
  sl: ponaredek, ponarejanje, piratstvo, ponaredki, lažen izdelek, piratski
  sv: varumärkesförfalskning, förfalskning, piratkopiering, kopia, piratkopia, falsk, falska varor
  see: intellectual property, trademark, crime

law:
  bg: закон, закони, право, законов, правен, правни
  cs: zákon, zákony, právo, právní, zákonný
  da: lov, lovtekst, jura, juridisk, paragraf, retlig
  de: Gesetz, Gesetze, Recht, rechtlich, Paragraf, Gesetzestext, ?legal
  el: ?νόμος, νόμοι, δίκαιο
  en: law, laws, act of parliament, statute, ?legal, ?acts
  es: ley, leyes, derecho, jurídico, ?legal
  et: seadus, seadused, õigus, õiguslik, juriidiline, juura, õigused
  fi: laki, oikeustiede, laillinen, juridinen, pykälä, lait, lain
  fr: loi, lois, droit, juridique, code juridique
  ga: dlí, dlíthe, acht, achtanna, dlíthiúil, achta
  hr: zakon, zakoni, pravo, pravni, zakonski
  hu: törvény, törvények, jog, törvényes, jogszabálytár, paragrafus
  it: legge, leggi, diritto, giuridico
  lt: įstatymas, įstatymai, teisė, teisinis, juridinis
  lv: likums, likumi, tiesības, tiesisks, juridisks
  mt: liġi, liġijiet, dritt, legali, ġuridiku
  nl: wet, wetten, ?recht, juridisch, wettelijk, wetsartikel, wetboek
  pl: ustawa, ustawy, prawo, prawny, przepis prawny, przepisy prawa
  pt: ?lei, leis, direito, jurídico, ?legal, ?legais
  ro: lege, legi, drept, juridic, ?drepturi
  sk: zákon, zákony, právo, právny, zákonný
  sl: zakon, zakoni, pravo, pravni, zakonski
  sv: lag, lagar, juridik, lagar och regler, juridisk, lagtext, rättslig
  see: legislation, legal information, court

legislation:
  bg: законодателство, нормативен акт, нормативна уредба
  cs: legislativa, právní předpis, právní předpisy
  da: lovgivning, lovtidende, retsforskrift
  de: Gesetzgebung, Rechtsvorschrift, Rechtsvorschriften, Gesetzblatt
  el: νομοθεσία, νομοθετική πράξη, νομοθετικός, νομοσχέδιο, κωδικοποίηση νομοθεσίας
  en: legislation, legislative act, legislative process, bills in parliament
  es: legislación, normativa, disposición legal, legislativo, proyecto de ley
  et: õigusaktid, õigusakt, õigusloome, seadusandlus, seaduseelnõu
  fi: lainsäädäntö, säädös, säädökset, lainsäädännön
  fr: législation, texte législatif, acte législatif, textes de loi, projet de loi
  ga: reachtaíocht, gníomh reachtach, bille, reachtanna, irishstatutebook.ie, reachtaíochta
  hr: zakonodavstvo, propisi, propis
  hu: jogszabály, jogszabályok, jogalkotás, törvényhozás
  it: legislazione, normativa, atto legislativo, leggi e decreti, disegno di legge
  lt: teisės aktas, teisės aktai, teisėkūra, įstatymų leidyba, įstatymo projektas
  lv: tiesību akts, tiesību akti, likumdošana, normatīvie akti, likumprojekts, normatīvais akts
  mt: leġiżlazzjoni, att leġiżlattiv, liġijiet ta' Malta, legislation.mt, abbozz ta' liġi
  nl: wetgeving, wet- en regelgeving
  pl: legislacja, akt prawny, akty prawne, ustawodawstwo, akty prawa, prawodawstwo, przepisy
  pt: legislação, ato legislativo, diploma legal, decreto-lei, diplomas legais, projeto de lei
  ro: legislație, act normativ, acte normative, legislativ, proiect de lege
  sk: legislatíva, právny predpis, právne predpisy
  sl: zakonodaja, predpis, pravni akt
  sv: lagstiftning, författning, rättsakt
  see: law, parliament, regulation, official gazette

regulation:
  bg: наредба, регламент, регулиране, регулация
  cs: vyhláška, nařízení, regulace, regulační, vyhlášek
  da: bekendtgørelse, forordning, regulering, regler, forskrift, regelsæt
  de: Verordnung, Regulierung, Satzung, Vorschrift, ?Regeln
  el: κανονισμός, διάταγμα, ρύθμιση, ρυθμίσεις, προεδρικό διάταγμα, υπουργική απόφαση
  en: regulation, regulations, ordinance, decree, regulatory, rules
  es: reglamento, decreto, ordenanza, real decreto, regulación, ordenanzas
  et: määrus, regulatsioon, määrused, eeskiri, eeskirjad
  fi: asetus, sääntely, määräys, säännöt, määräykset, asetukset, säännökset
  fr: règlement, décret, arrêté, réglementation, réglementaire
  ga: rialachán, rialacháin, foraithne
  hr: uredba, pravilnik, odluka, regulacija, pravilnici
  hu: rendelet, szabályozás, rendeletek, előírás, szabályok
  it: regolamento, decreto, ordinanza, ordinanze, regolamentazione
  lt: reglamentas, nutarimas, potvarkis, įsakymas
  lv: noteikumi, regula, regulējums, nolikums
  mt: regolament, regolamenti, digriet, regoli
  nl: verordening, ?besluit, regelgeving, ?regels, reglement
  pl: rozporządzenie, regulacja
  pt: regulamento, decreto, portaria, regulamentos, portarias, regulamentação
  ro: regulament, ordonanță, hotărâre, decret, hotărâri, ordonanță de urgență, reglementare
  sk: nariadenie, vyhláška, regulácia, regulačný, vyhlášok, regulácií
  sl: uredba, pravilnik, odlok, regulacija
  sv: förordning, föreskrift, reglering, regler, regelverk
  see: legislation, law, EU law

EU law:
  bg: право на ЕС, директива на ЕС, европейско законодателство
  cs: právo EU, směrnice EU, evropské právo, evropské směrnice
  da: EU-ret, EU-direktiv, EU-lovgivning
  de: EU-Recht, EU-Richtlinie, Europarecht, EUR-Lex, EU-Verordnung
  el: δίκαιο της ΕΕ, οδηγία της ΕΕ, ευρωπαϊκή νομοθεσία, ευρωπαϊκή οδηγία, EUR-Lex
  en: EU law, EU directive, European legislation, EUR-Lex, European law, EU regulation
  es: derecho de la UE, directiva de la UE, legislación europea, directiva europea, reglamento europeo, derecho comunitario, normativa europea
  et: EL õigus, ELi direktiiv, Euroopa õigus, direktiiv, EUR-Lex
  fi: EU-oikeus, EU-direktiivi, EU-lainsäädäntö, EU-oikeuden, EU-lainsäädännön
  fr: droit de l'UE, directive européenne, droit européen, règlement européen, droit communautaire
  ga: dlí an AE, treoir AE, dlí Eorpach, treoracha AE
  hr: pravo EU-a, direktiva EU-a, europsko zakonodavstvo
  hu: uniós jog, uniós irányelv, európai jog
  it: diritto dell'UE, direttiva europea, diritto europeo, regolamento europeo, normativa europea
  lt: ES teisė, ES direktyva, Europos Sąjungos teisė, direktyva, EUR-Lex
  lv: ES tiesības, ES direktīva, Eiropas tiesību akti, EUR-Lex
  mt: liġi tal-UE, direttiva tal-UE, EUR-Lex
  nl: EU-recht, Europese richtlijn, Europees recht
  pl: prawo UE, dyrektywa UE, prawo europejskie
  pt: direito da UE, diretiva da UE, legislação europeia, diretivas europeias, regulamento europeu, direito comunitário
  ro: dreptul UE, directivă europeană, legislație europeană, directive europene, regulament european, drept european
  sk: právo EÚ, smernica EÚ, európske právo
  sl: pravo EU, direktiva EU, evropska zakonodaja
  sv: EU-rätt, EU-direktiv, EU-lagstiftning
  see: legislation, European Union

constitution:
  bg: конституция, конституционен, конституционни
  cs: ústava, ústavní
  da: grundlov, forfatning
  de: Grundgesetz, Verfassung, Verfassungsrecht
  el: σύνταγμα
  en: constitution, constitutional law
  es: constitución, derecho constitucional, constitucional
  et: põhiseadus, põhiseadused
  fi: perustuslaki, perustuslain
  fr: constitution, droit constitutionnel, constitutionnel
  ga: bunreacht, bunreachta
  hr: ustav, ustavni
  hu: alkotmány, alaptörvény
  it: costituzione, diritto costituzionale, costituzionale
  lt: konstitucija
  lv: konstitūcija, satversme
  mt: kostituzzjoni
  nl: grondwet, staatsrecht
  pl: konstytucja, konstytucyjny
  pt: constituição, direito constitucional, constitucional
  ro: constituție, constituțional
  sk: ústava, ústavný
  sl: ustava, ustavni
  sv: grundlag, konstitution, regeringsform
  see: law, fundamental rights

official gazette:
  bg: държавен вестник, официален вестник
  cs: sbírka zákonů, věstník, úřední věstník
  da: statstidende, EU-Tidende, lovtidende A
  de: Amtsblatt, Bundesgesetzblatt, Bekanntmachung
  el: εφημερίδα της κυβερνήσεως, ΦΕΚ, επίσημη εφημερίδα, εθνικό τυπογραφείο
  en: official gazette, official journal, public notice
  es: boletín oficial, BOE, diario oficial, DOGC, tablón de anuncios
  et: riigi teataja, ametlikud teadaanded
  fi: virallinen lehti, säädöskokoelma
  fr: journal officiel, bulletin officiel, JO, JORF
  ga: iris oifigiúil, fógra poiblí
  hr: narodne novine, službeni list, službeno glasilo
  hu: magyar közlöny, hivatalos lap, közlöny
  it: gazzetta ufficiale, bollettino ufficiale, GU, albo pretorio
  lt: oficialusis leidinys, teisės aktų registras, e-tar
  lv: oficiālais izdevums, latvijas vēstnesis, oficiālais vēstnesis, likumi.lv
  mt: gazzetta tal-gvern, ġurnal uffiċjali
  nl: staatsblad, staatscourant, publicatieblad, Belgisch Staatsblad, bekendmakingen
  pl: dziennik ustaw, dziennik urzędowy, monitor polski
  pt: diário da república, jornal oficial, DR, diário oficial
  ro: monitorul oficial, jurnalul oficial
  sk: zbierka zákonov, úradný vestník
  sl: uradni list
  sv: officiell tidning, post- och inrikes tidningar, svensk författningssamling, SFS, kungörelse
  see: legislation, public procurement

legal information:
  bg: правна информация, правна информационна система, Апис, lex.bg
  cs: právní informace, právní informační systém, ASPI
  da: retsinformation, juridisk information
  de: Rechtsinformation, Rechtsdatenbank, juristische Datenbank
  el: νομικές πληροφορίες, νομική βάση δεδομένων, νομικά θέματα, Taxheaven
  en: legal information, legal database, legal research, legal data
  es: información jurídica, base de datos jurídica, información legal, textos legales
  et: õigusteave, õigusalane teave
  fi: oikeudellinen tieto, Finlex, oikeustieto, oikeustiedon
  fr: information juridique, base de données juridique, Légifrance, site juridique, textes juridiques
  ga: faisnéis dlí, bunachar sonraí dlí
  hr: pravne informacije, pravna baza podataka, zakon.hr
  hu: jogi információ, jogtár, jogi adatbázis
  it: informazione giuridica, banca dati giuridica, Normattiva, testi di legge
  lt: teisinė informacija, teisės duomenų bazė
  lv: juridiskā informācija, tiesiskā informācija
  mt: informazzjoni legali, bażi tad-data legali
  nl: juridische informatie, juridische databank
  pl: informacja prawna, baza prawna, ISAP, LEX
  pt: informação jurídica, base de dados jurídica, DGSI, informação legal
  ro: informații juridice, bază de date juridică, legislație online, legis, portal legislativ
  sk: právne informácie, právny informačný systém, Slov-Lex
  sl: pravne informacije, pravni informacijski sistem, PISRS
  sv: rättsinformation, juridisk databas
  see: law, court decision, legislation

court:
  bg: съд, съдилища, съдебна система, съдебен, районен съд, съдебни
  cs: soud, soudy, soudnictví, soudní, okresní soud
  da: domstol, byret, landsret, retsvæsen
  de: Gericht, Gerichte, Justiz, Gerichtsbarkeit, Amtsgericht, Landgericht, Gerichtshof
  el: δικαστήριο, δικαστήρια, δικαιοσύνη, πρωτοδικείο, εφετείο, δικαστικός
  en: court, courts, judiciary, tribunal, courthouse, court of law, civil court
  es: tribunal, juzgado, justicia, judicial, audiencia provincial
  et: kohus, kohtud, kohtusüsteem, maakohus, halduskohus, kohtumaja, maakohtu
  fi: tuomioistuin, käräjäoikeus, oikeuslaitos, tuomioistuimet, ?oikeus, hovioikeus, ?oikeudessa
  fr: tribunal, tribunaux, cour de justice, juridiction, justice, tribunal judiciaire, cour d'appel
  ga: cúirt, cúirteanna, na breithiúna, cúirte
  hr: sud, sudovi, pravosuđe, sudski, općinski sud
  hu: bíróság, igazságszolgáltatás, törvényszék, járásbíróság, törvényszékek
  it: tribunale, tribunali, giustizia, corte d'appello, ?corte, giudiziario, giudice di pace
  lt: teismas, teismai, teismų sistema, teisminis
  lv: tiesa, tiesas, tieslietas
  mt: qorti, qrati, ġudikatura, tribunal, awla
  nl: rechtbank, gerechtshof, rechtspraak, ?gerecht, justitie, gerechtshoven
  pl: ?sąd, sądy, wymiar sprawiedliwości, ?sądownictwo, sąd rejonowy
  pt: tribunal, tribunais, justiça, judicial, tribunais judiciais, comarca
  ro: instanță, tribunal, judecătorie, justiție, curte de apel, portal instanțe, judecată
  sk: súd, súdy, súdnictvo, súdny, okresný súd
  sl: sodišče, sodišča, sodstvo, sodni, okrožno sodišče
  sv: domstol, tingsrätt, rättsväsende, hovrätt, rättsväsendet
  see: court decision, judge, legal proceedings

court decision:
  bg: съдебно решение, съдебна практика, присъда, съдебни решения
  cs: rozsudek, soudní rozhodnutí, judikatura, rozsudky, judikát, usnesení soudu, judikátu
  da: retsafgørelse, domsafsigelse, retspraksis, ?dom, kendelse, afgørelse, domme
  de: Gerichtsurteil, Urteil, Gerichtsentscheidung, Rechtsprechung
  el: δικαστική απόφαση, νομολογία, αποφάσεις δικαστηρίων
  en: court decision, judgment, case law, ruling, judgement, verdict, court ruling
  es: sentencia, sentencias, jurisprudencia, resolución judicial, fallo judicial, resoluciones judiciales, sentencia judicial
  et: kohtuotsus, kohtulahend, kohtupraktika, kohtuotsused, kohtulahendid
  fi: tuomio, oikeustapaus, oikeuskäytäntö, oikeuden päätös, ennakkopäätös, oikeustapauksen, oikeuskäytännön
  fr: décision de justice, jugement, jurisprudence, arrêt de justice, jugements
  ga: breithiúnas, cinneadh cúirte, cásdlí, breithiúnais, cinntí cúirte, cásdlíthe
  hr: sudska odluka, presuda, sudska praksa, rješenje suda
  hu: bírósági határozat, ítélet, joggyakorlat, ítéletek, bírósági ítélet, végzés, joggyakorlatok
  it: sentenza, sentenze, giurisprudenza, giurisprudenziale, sentenza del tribunale
  lt: teismo sprendimas, teismų praktika, nuosprendis, e. teismas sprendimai, nutartis, nuosprendžio, nutarčių
  lv: tiesas nolēmums, spriedums, judikatūra
  mt: sentenza, deċiżjoni tal-qorti, ġurisprudenza
  nl: gerechtelijke uitspraak, vonnis, jurisprudentie, vonnissen, uitspraak rechter, arrest
  pl: wyrok, orzeczenie, orzecznictwo, postanowienie sądu
  pt: decisão judicial, sentença, jurisprudência, acórdão, decisões judiciais, julgamento
  ro: hotărâre judecătorească, sentință, jurisprudență, hotărâri judecătorești, decizia instanței, sentință civilă
  sk: rozsudok, súdne rozhodnutie, judikatúra, rozsudky, judikát, uznesenie súdu
  sl: sodna odločba, sodba, sodna praksa, razsodba
  sv: domstolsavgörande, ?dom, rättspraxis, rättsfall, domslut
  see: court, legal information

judge:
  bg: съдия, съдии, съдийка
  cs: soudce, soudci, soudkyně
  da: dommer, dommere
  de: Richter, Richterin, Schöffe, Richteramt
  el: δικαστής, δικαστές
  en: judge, judges, magistrate, judicial
  es: juez, jueza, magistrado, jueces, judicatura
  et: kohtunik, kohtunikud
  fi: tuomari, tuomarit
  fr: juge, magistrat, juges
  ga: breitheamh, breithiúna
  hr: sudac, suci, sutkinja
  hu: bíró, bírák
  it: giudice, giudici, magistrato, magistratura
  lt: teisėjas, teisėjai
  lv: tiesnesis, tiesneši
  mt: imħallef, maġistrat
  nl: rechter, rechters
  pl: sędzia, sędziowie, sędziów
  pt: juiz, juízes, magistrado, magistratura
  ro: judecător, magistrat
  sk: sudca, sudcovia, sudkyňa
  sl: sodnik, sodniki, sodnica
  sv: domare
  see: court

legal proceedings:
  bg: съдебно производство, съдебно дело, иск, съдя се, дело, искова молба
  cs: soudní řízení, žaloba, soudní spor, soudní proces, soudit se, žalovat
  da: retssag, sagsanlæg, retsmøde, stævning, sagsøge
  de: Gerichtsverfahren, Klage, Rechtsstreit, Prozess vor Gericht, verklagen, Gerichtsprozess
  el: δικαστική διαδικασία, αγωγή, δίκη, μήνυση, δικάσιμος
  en: legal proceedings, lawsuit, litigation, court hearing, ?trial, court case, ?dispute
  es: procedimiento judicial, demanda judicial, litigio, juicio, pleito, poner una denuncia, denunciar
  et: kohtumenetlus, kohtuasi, hagi, kohtuprotsess, kohtuvaidlus
  fi: oikeudenkäynti, kanne, riita-asia, haastaa oikeuteen, oikeusjuttu, käräjät, oikeudenkäynnin
  fr: procédure judiciaire, procès, contentieux, litige, poursuites, porter plainte, aller en justice
  ga: imeachtaí dlí, dlíthíocht, éisteacht cúirte, dlíthíochta
  hr: sudski postupak, tužba, sudska rasprava, tužiti, parnica, suđenje
  hu: bírósági eljárás, peres eljárás, pereskedés, per, perelni, pert indítani, tárgyalás bíróságon
  it: procedimento giudiziario, causa legale, contenzioso, ?processo, fare causa, denunciare, processi giudiziari
  lt: teismo procesas, teismo byla, ieškinys, bylos, bylinėjimasis
  lv: tiesvedība, tiesas process, prasība tiesā, tiesas prāva, tiesāties, lieta tiesā
  mt: proċeduri ġudizzjarji, kawża, każ fil-qorti
  nl: gerechtelijke procedure, rechtszaak, rechtszitting, ?proces, procederen, aanklagen
  pl: postępowanie sądowe, pozew, proces sądowy, pozwu, sprawa sądowa, pozwać
  pt: processo judicial, ação judicial, litígio, processos judiciais, processo em tribunal, ações judiciais, processar
  ro: procedură judiciară, proces civil, litigiu, proces în instanță, dare în judecată, litigii, dau în judecată
  sk: súdne konanie, žaloba, súdny spor, súdny proces, súdiť sa, žalovať
  sl: sodni postopek, tožba, sodna obravnava, tožiti, pravda, sodni spor
  sv: rättegång, domstolsprocess, stämning, tvist i domstol, stämma, stämningsansökan, åtal
  see: court, lawyer, mediation

lawyer:
  bg: адвокат, юрист, адвокатска кантора, адвокатски, адвокатка
  cs: advokát, právník, advokátní kancelář, advokáti, právníci, advokátka, advokacie
  da: advokat, jurist, advokatfirma, sagfører
  de: Rechtsanwalt, Anwalt, Jurist, Anwaltskanzlei, Anwältin, Kanzlei
  el: δικηγόρος, δικηγορικό γραφείο, νομικός, δικηγορικός
  en: lawyer, attorney, solicitor, law firm, barrister
  es: abogado, abogada, bufete de abogados, despacho de abogados, bufete
  et: advokaat, jurist, advokaadibüroo, advokaadid, advokatuur, juristid, õigusbüroo
  fi: asianajaja, juristi, lakimies, asianajotoimisto, lakimiehet, lakitoimisto, lakimiehen
  fr: avocat, juriste, cabinet d'avocats, avocat spécialisé
  ga: dlíodóir, aturnae, abhcóide, dlíodóirí, aturnaetha, abhcóidí, dlíodóra
  hr: odvjetnik, pravnik, odvjetnički ured, odvjetnici, pravnici, odvjetništvo, advokat
  hu: ügyvéd, jogász, ügyvédi iroda, ügyvédek, ügyvédnő
  it: avvocato, studio legale, ?legale, avvocatessa
  lt: advokatas, teisininkas, advokatų kontora, juristas
  lv: advokāts, jurists, advokātu birojs
  mt: avukat, uffiċċju legali, avukati, lawyer, prokuratur legali
  nl: advocaat, jurist, advocatenkantoor, advocatuur
  pl: adwokat, radca prawny, prawnik, kancelaria prawna, adwokaci, prawnicy, mecenas
  pt: advogado, jurista, escritório de advogados, solicitador, advocacia
  ro: avocat, jurist, cabinet de avocatură, avocatură, avocat online
  sk: advokát, právnik, advokátska kancelária, právnici, advokátka, advokátok
  sl: odvetnik, pravnik, odvetniška pisarna, advokat, odvetnica
  sv: advokat, jurist, advokatbyrå, advokater, juristbyrå, advokatfirma
  see: legal advice, court

legal advice:
  bg: правна помощ, правна консултация, правен съвет, безплатна правна помощ, адвокат онлайн
  cs: právní poradenství, právní pomoc, právní poradna, právník online, právní rada, právních poraden
  da: juridisk rådgivning, retshjælp, advokatvagt, juridisk hjælp, gratis advokat
  de: Rechtsberatung, Prozesskostenhilfe, Rechtshilfe, juristische Beratung, Rechtsschutzversicherung
  el: νομικές συμβουλές, νομική βοήθεια, νομική υποστήριξη
  en: legal advice, legal aid, legal services, legal help, free lawyer, legal counsel
  es: asesoramiento jurídico, asistencia jurídica, justicia gratuita, abogado de oficio, consulta legal, asesoría jurídica, asesoramiento legal
  et: õigusabi, õigusnõustamine, juriidiline abi, juriidiline nõustamine, õigusnõustamise
  fi: oikeusapu, oikeudellinen neuvonta, lakineuvonta, juridinen apu, oikeusavustaja, oikeusavun
  fr: conseil juridique, aide juridictionnelle, aide juridique, consultation juridique, avocat gratuit, point-justice
  ga: comhairle dlí, cúnamh dlíthiúil, comhairle dhlíthiúil
  hr: pravno savjetovanje, pravna pomoć, pravni savjet, besplatna pravna pomoć, pravnik online
  hu: jogi tanácsadás, jogsegély, jogi segítségnyújtás, ingyenes jogi tanácsadás, jogi segítség, jogtanácsos
  it: consulenza legale, patrocinio a spese dello Stato, gratuito patrocinio, avvocato gratis, assistenza legale
  lt: teisinė konsultacija, teisinė pagalba, teisinės paslaugos, nemokama teisinė pagalba
  lv: juridiskā konsultācija, juridiskā palīdzība, juridiskie pakalpojumi, juridiskā konsultēšana, jurista konsultācija
  mt: parir legali, għajnuna legali, legal aid, konsulenza legali
  nl: juridisch advies, rechtsbijstand, rechtshulp, juridisch loket, juridische hulp, rechtsbijstandverzekering
  pl: porada prawna, pomoc prawna, doradztwo prawne, bezpłatna pomoc prawna, prawnik online
  pt: aconselhamento jurídico, apoio judiciário, assistência jurídica, consulta jurídica, advogado oficioso, apoio jurídico, consultoria jurídica
  ro: consultanță juridică, asistență juridică, consultanță legală, avocat gratuit, avocat din oficiu, consiliere juridică
  sk: právne poradenstvo, právna pomoc, právna poradňa, právnik online, právna rada
  sl: pravno svetovanje, pravna pomoč, pravni nasvet, brezplačna pravna pomoč, pravnik online
  sv: juridisk rådgivning, rättshjälp, juridisk hjälp, juristhjälp, rättsskydd
  see: lawyer

notary:
  bg: нотариус, нотариална заверка, нотариален, заверка на подпис, нотариални
  cs: notář, ověření podpisu, notářský
  da: notar, notarpåtegning, bekræftet kopi, vidimering
  de: Notar, Notariat, Beglaubigung, Apostille, beglaubigte Kopie
  el: συμβολαιογράφος, επικύρωση εγγράφου, apostille, συμβόλαιο ακινήτου
  en: notary, notarisation, notary public, apostille
  es: notario, notaría, apostilla, escritura pública, notarial
  et: notar, notariaalne kinnitamine, apostill, notaribüroo
  fi: notaari, julkinen notaari, apostille
  fr: notaire, acte notarié, apostille, frais de notaire, étude notariale
  ga: nótaire, nótaire poiblí
  hr: javni bilježnik, ovjera isprava, javni bilježnici, bilježnik, ovjera potpisa, bilježnici
  hu: közjegyző, közjegyzői hitelesítés, hiteles másolat
  it: notaio, atto notarile, apostille, notai, notarile, rogito
  lt: notaras, notarinis patvirtinimas, apostilė
  lv: notārs, notariāls apliecinājums, apostille
  mt: nutar, att notarili, notary
  nl: notaris, notariële akte, apostille, notarissen, notariskantoor, legaliseren
  pl: notariusz, akt notarialny, apostille, notarialny
  pt: notário, escritura pública, apostila, cartório, cartório notarial, notarial, ?escritura
  ro: notar, notar public, apostilă, notarial, act notarial, acte notariale
  sk: notár, notárske overenie, apostila, notársky, overený podpis
  sl: notar, notarska overitev, notarji, notarski, notarske overitve
  sv: notarius publicus, apostille, notarie, vidimera, bestyrkt kopia
  see: lawyer, power of attorney

power of attorney:
  bg: пълномощно, упълномощаване, пълномощник, пълномощници
  cs: plná moc, zmocnění, zplnomocnění, zmocněnec, zmocněnci
  da: fuldmagt, fremtidsfuldmagt, fuldmægtig
  de: Vollmacht, Vorsorgevollmacht, Bevollmächtigung, Handlungsvollmacht
  el: πληρεξούσιο, εξουσιοδοτημένος εκπρόσωπος, εξουσιοδότηση εκπροσώπου
  en: power of attorney, mandate, legal representation, legal representative
  es: poder notarial, representación legal, apoderamiento, poderes notariales, autorización firmada
  et: volikiri, volitus, esindusõigus, volikirjad, esindaja, esindusõigused
  fi: valtakirja, edunvalvontavaltuutus, valtuutus, valtuuttaa, edunvalvontavaltuutuksen, valtuutuksen
  fr: procuration, mandat de représentation, pouvoir de représentation, ?mandat, mandataire
  ga: cumhacht aturnae, ionadaíocht dlíthiúil, cumhacht aturnae bhuanseasmhach
  hr: punomoć, zastupanje, opunomoćenik, ovlastiti, opunomoćenici
  hu: meghatalmazás, meghatalmazott, meghatalmazni
  it: procura, delega, rappresentanza legale, procura speciale
  lt: įgaliojimas, atstovavimas, įgalioti
  lv: pilnvara, pilnvarojums, pilnvarot
  mt: prokura, rappreżentanza legali
  nl: volmacht, machtiging, digitaal machtigen
  pl: pełnomocnictwo, pełnomocnik, upoważnienie, upoważnić, pełnomocnicy
  pt: procuração, representação legal, procurações, plenos poderes, procurador
  ro: procură, împuternicire, procură notarială, împuterniciri, ?delegație
  sk: splnomocnenie, plná moc, splnomocniť, splnomocnenec, plnomocenstvo, splnomocnenci
  sl: pooblastilo, zastopanje, pooblaščenec, pooblastiti, pooblaščenca
  sv: fullmakt, framtidsfullmakt, ombud
  see: notary, guardianship

guardianship:
  bg: настойничество, попечителство, настойник, попечител, запрещение, настойници
  cs: opatrovnictví, poručenství, opatrovník, svéprávnost, poručník, opatrovníci, poručníci
  da: værgemål, værge
  de: rechtliche Betreuung, Vormundschaft, Betreuungsrecht
  el: επιτροπεία, κηδεμονία, δικαστική συμπαράσταση, επιμέλεια
  en: guardianship, legal guardian, custodianship
  es: tutela, curatela, tutor legal, ?tutor, incapacitación judicial
  et: eestkoste, eestkostja
  fi: holhous, edunvalvoja, holhouksen
  fr: tutelle, curatelle, protection juridique des majeurs, tuteur légal, majeur protégé
  ga: caomhnóireacht, caomhnóir dlíthiúil
  hr: skrbništvo, skrbnik, poslovna sposobnost, skrbnici
  hu: gyámság, gondnokság
  it: tutela legale, amministrazione di sostegno, ?tutore, interdizione
  lt: rūpyba, globėjas
  lv: aizbildnība, aizgādnība, aizbildnis
  mt: kuratela, tutur
  nl: voogdij, curatele, bewindvoering, voogd, bewindvoerder
  pl: opieka prawna, kuratela, opiekun prawny, opiekun dziecka, ubezwłasnowolnienie
  pt: tutela, curatela, maior acompanhado, ?tutor, tutor legal, acompanhamento de maior
  ro: tutelă, curatelă, tutore, interdicție judecătorească
  sk: opatrovníctvo, poručníctvo, opatrovník, poručník, opatrovníci, poručníci
  sl: skrbništvo, skrbnik, poslovna sposobnost
  sv: förmyndarskap, god man, förvaltare
  see: power of attorney, family law

mediation:
  bg: медиация, арбитраж, алтернативно решаване на спорове, медиатор, преговори, спогодба
  cs: mediace, rozhodčí řízení, mimosoudní řešení sporů, mediátor, smírčí, vyjednávání, urovnání sporu
  da: mægling, mediation, voldgift, mægler, konfliktmægling, tvist, voldgiftsret
  de: Mediation, Schlichtung, Schiedsverfahren, Schiedsgericht, schlichten, Schiedsstelle, Streitschlichtung
  el: διαμεσολάβηση, διαιτησία, εναλλακτική επίλυση διαφορών, διαμεσολαβητής
  en: mediation, arbitration, alternative dispute resolution, dispute resolution, settle dispute
  es: mediación, arbitraje, resolución de litigios, mediador, árbitro, conciliación, arbitral
  et: vahendusmenetlus, lepitusmenetlus, vahekohus, lepitaja, vahekohtu
  fi: sovittelu, välimiesmenettely, riitojen ratkaisu, sovittelija, riita, riidat, sovitella
  fr: médiation, arbitrage, règlement des litiges, conciliation, médiateur, conciliateur de justice, règlement amiable
  ga: idirghabháil, eadráin, réiteach díospóidí, idirghabhála
  hr: mirenje, arbitraža, rješavanje sporova, medijacija, pregovori, nagodba, spor
  hu: közvetítés jogvitában, mediáció, választottbíróság, békéltetés, mediátor, békéltető testület, vita
  it: mediazione, arbitrato, risoluzione delle controversie, mediatore, conciliazione
  lt: mediacija, arbitražas, ginčų sprendimas
  lv: mediācija, šķīrējtiesa, strīdu izšķiršana
  mt: medjazzjoni, arbitraġġ, soluzzjoni tat-tilwim
  nl: bemiddeling, mediation, arbitrage, geschillenbeslechting, mediator, arbiter, geschil
  pl: mediacja, arbitraż, rozwiązywanie sporów, mediator, negocjacje, spór, ugoda
  pt: mediação, arbitragem, resolução de litígios, mediador, julgados de paz, conciliação, árbitro
  ro: mediere, arbitraj, soluționarea litigiilor, mediator, arbitru
  sk: mediácia, rozhodcovské konanie, riešenie sporov, mediátor, vyjednávanie, urovnanie sporu
  sl: mediacija, arbitraža, reševanje sporov, mediator, pogajanja, poravnava, spor
  sv: medling, skiljeförfarande, tvistlösning, medlare, tvist, förlikning
  see: legal proceedings, complaint

complaint:
  bg: жалба, омбудсман, обжалване, обжалвам, оплакване, възражение
  cs: stížnost, ombudsman, odvolání, stěžovat si, odvolat se, námitka, námitek
  da: klage, ombudsmand, klageadgang, klagesag, klagenævn, anke, indsigelse
  de: Beschwerde, ?Widerspruch, Ombudsmann, beschweren, Beschwerdestelle, Einspruch
  el: καταγγελία πολίτη, παράπονο, συνήγορος του πολίτη, ένσταση, καταγγελίες, καταγγελία
  en: appeal, ombudsman, complaints, complain, make a complaint
  es: queja, reclamación, recurso administrativo, defensor del pueblo, reclamaciones, ?recurso, hoja de reclamaciones
  et: kaebus, vaie, õiguskantsler, kaebused, kaebama, pretensioon
  fi: valitus, kantelu, muutoksenhaku, oikeusasiamies, valittaa, valitukset, reklamoida
  fr: plainte, recours, médiateur de la République, se plaindre, défenseur des droits
  ga: achomharc, ombudsman, gearáin, an Coimisinéir Teanga, ?gearán
  hr: pritužba, žalba, pučki pravobranitelj, žaliti se, prigovor, ombudsman
  hu: fellebbezés, ombudsman, reklamálni, jogorvoslat, panaszt tenni, ombudsmanok, jogorvoslatok
  it: ricorso, difensore civico, ?esposto, fare ricorso, lamentela, ?denuncia
  lt: apskundimas, ombudsmenas, skųstis, skundas teismui, pretenzija
  lv: apelācija, tiesībsargs, sūdzēties, iesniegt sūdzību, pretenzija
  mt: ilment, appell, ombudsman
  nl: bezwaarschrift, beroep instellen, ombudsman, klagen, bezwaar maken, klacht indienen, bezwaar
  pl: odwołanie, rzecznik praw obywatelskich, odwołać się, RPO, zażalenie
  pt: queixa, recurso administrativo, provedor de justiça, livro de reclamações, reclamar, ?provedor, ?recurso
  ro: plângere, contestație, avocatul poporului, plângeri, contestații, plângere prealabilă
  sk: odvolanie, ombudsman, sťažovať sa, odvolať sa, námietka, námietok
  sl: pritožba, varuh človekovih pravic, pritožiti se, varuh pravic, ugovor
  sv: överklagande, justitieombudsman, klaga, JO-anmälan, reklamera, besvär
  see: mediation, consumer protection

consumer protection:
  bg: защита на потребителите, права на потребителите, КЗП, потребителски
  cs: ochrana spotřebitele, práva spotřebitelů, ČOI, spotřebitelský
  da: forbrugerbeskyttelse, forbrugerrettigheder, Forbrugerombudsmanden, forbrugerklage
  de: Verbraucherschutz, Konsumentenschutz, Verbraucherrechte, Verbraucherzentrale
  el: προστασία καταναλωτή, δικαιώματα καταναλωτών, ΙΝΚΑ
  en: consumer protection, consumer rights, consumer law, consumers association, consumer advice, consumer complaints
  es: protección del consumidor, derechos del consumidor, OCU, derecho de consumo, oficina del consumidor
  et: tarbijakaitse, tarbijaõigused, tarbijakaitseamet, tarbijakaitseameti
  fi: kuluttajansuoja, kuluttajan oikeudet, kuluttajaneuvonta, kuluttajariitalautakunta
  fr: protection des consommateurs, droits des consommateurs, UFC-Que Choisir, DGCCRF, litige consommation
  ga: cosaint tomhaltóirí, cearta tomhaltóirí
  hr: zaštita potrošača, prava potrošača, potrošački, prigovor potrošača
  hu: fogyasztóvédelem, fogyasztói jogok, fogyasztóvédelmi, békéltető
  it: tutela dei consumatori, diritti dei consumatori, associazione consumatori, Altroconsumo
  lt: vartotojų apsauga, vartotojų teisės, VVTAT, vartotojų teisių apsauga
  lv: patērētāju aizsardzība, patērētāju tiesības, PTAC
  mt: protezzjoni tal-konsumatur, drittijiet tal-konsumatur, MCCAA konsumatur
  nl: consumentenbescherming, consumentenrechten
  pl: ochrona konsumentów, prawa konsumenta, UOKiK, rzecznik konsumentów
  pt: proteção do consumidor, defesa do consumidor, direitos do consumidor, DECO, centro de arbitragem, Procon
  ro: protecția consumatorilor, drepturile consumatorilor, ANPC, reclamație ANPC
  sk: ochrana spotrebiteľa, práva spotrebiteľov, ?SOI, spotrebiteľský
  sl: varstvo potrošnikov, pravice potrošnikov, ZPS, potrošniški, tržni inšpektorat
  sv: konsumentskydd, konsumenträttigheter, Konsumentverket, ARN, konsumentvägledning
  see: complaint, product safety, cancellation

competition law:
  bg: конкурентно право, защита на конкуренцията, картел, монопол, КЗК
  cs: hospodářská soutěž, ochrana hospodářské soutěže, kartel, monopol, ÚOHS
  da: konkurrenceret, konkurrencelovgivning, kartel
  de: Wettbewerbsrecht, Kartellrecht, Kartell
  el: δίκαιο ανταγωνισμού, ανταγωνισμός, καρτέλ
  en: competition law, antitrust, cartel, monopoly, competition authority, unfair competition
  es: derecho de la competencia, defensa de la competencia, ?cártel, competencia desleal, monopolio, CNMC
  et: konkurentsiõigus, kartell, konkurentsiõigused, kartelli
  fi: kilpailuoikeus, kilpailulainsäädäntö, kartelli, kilpailuoikeuden, kilpailulainsäädännön
  fr: droit de la concurrence, concurrence, entente illicite, cartel, concurrence déloyale, monopole
  ga: dlí iomaíochta, cairtéal, cairtéil
  hr: pravo tržišnog natjecanja, zaštita tržišnog natjecanja, kartel, monopol, AZTN
  hu: versenyjog, kartell, versenyhatóság, monopólium
  it: diritto della concorrenza, antitrust, ?cartello, ?concorrenza, concorrenza sleale, AGCM, monopolio
  lt: konkurencijos teisė, kartelis, monopolija
  lv: konkurences tiesības, kartelis
  mt: liġi tal-kompetizzjoni, kartell
  nl: mededingingsrecht, mededinging, kartel
  pl: prawo konkurencji, ochrona konkurencji, kartel, monopol, zmowa cenowa
  pt: direito da concorrência, cartel, concorrência, concorrência desleal, monopólio, autoridade da concorrência
  ro: dreptul concurenței, concurență, cartel, concurență neloială, Consiliul Concurenței, monopol
  sk: súťažné právo, ochrana hospodárskej súťaže, kartel, monopol, PMÚ
  sl: konkurenčno pravo, varstvo konkurence, kartel, monopol, AVK
  sv: konkurrensrätt, konkurrenslagstiftning, kartell, monopol
  see: market research, Digital Services Act

labour law:
  bg: трудово право, трудов договор, колективен трудов договор, кодекс на труда, предизвестие, уволнение
  cs: pracovní právo, pracovní smlouva, kolektivní smlouva, zákoník práce, výpověď z práce
  da: arbejdsret, ansættelseskontrakt, ansættelsesaftale, afskedigelse, fyring, funktionærloven
  de: Arbeitsrecht, Arbeitsvertrag, Arbeitsgericht, Kündigungsschutz
  el: εργατικό δίκαιο, σύμβαση εργασίας, συλλογική σύμβαση, εργατικά, εργασιακά δικαιώματα, απόλυση
  en: labour law, employment law, employment contract, employment rights, dismissal, ?redundancy, labor law
  es: derecho laboral, contrato de trabajo, despido, finiquito, abogado laboralista, ?laboral, estatuto de los trabajadores
  et: tööõigus, tööleping, koondamine, töövaidlus, tööõigused, koondamise
  fi: työoikeus, työsopimus, työsopimukset, irtisanominen töistä, työsuhde, työoikeuden, työsuhteen
  fr: droit du travail, contrat de travail, code du travail, licenciement, CDI, prud'homal
  ga: dlí fostaíochta, conradh fostaíochta, cearta fostaíochta, conradh oibre, dífhostú
  hr: radno pravo, ugovor o radu, zakon o radu, otkaz
  hu: munkajog, munkaszerződés, munka törvénykönyve, felmondás munkahelyen, elbocsátás
  it: diritto del lavoro, contratto di lavoro, licenziamento, giuslavorista
  lt: darbo teisė, darbo sutartis, darbo kodeksas, atleidimas iš darbo, darbo ginčai, atostogos darbe
  lv: darba tiesības, darba līgums, darba likums, atlaišana no darba, atvaļinājums
  mt: liġi tax-xogħol, kuntratt tax-xogħol, DIER, kundizzjonijiet tax-xogħol, tkeċċija mix-xogħol
  nl: arbeidsrecht, arbeidsovereenkomst, arbeidscontract, ontslag, ontslagrecht
  pl: prawo pracy, umowa o pracę, kodeks pracy, wypowiedzenie pracy
  pt: direito do trabalho, contrato de trabalho, convenção coletiva, código do trabalho, despedimento, demissão, ACT
  ro: dreptul muncii, contract de muncă, codul muncii, concediere, demisie, ITM, preaviz
  sk: pracovné právo, pracovná zmluva, zákonník práce, výpoveď z práce
  sl: delovno pravo, pogodba o zaposlitvi, odpoved delovnega razmerja, pogodba za delo, ZDR
  sv: arbetsrätt, anställningsavtal, anställningskontrakt, uppsägning av anställd, avskedande, ?LAS
  see: employment, trade union

tenancy law:
  bg: наемно право, договор за наем, права на наемателя
  cs: nájemní právo, nájemní smlouva, smlouva o nájmu, práva nájemníka, vystěhování
  da: lejeret, lejekontrakt, lejelov, huslejenævn, lejeaftale
  de: Mietrecht, Mietvertrag, Mieterschutz, Mieterverein
  el: μισθωτικό δίκαιο, μισθωτήριο, σύμβαση μίσθωσης, συμβόλαιο ενοικίασης, ηλεκτρονικό μισθωτήριο
  en: tenancy law, tenancy agreement, rental contract, tenant protection, eviction, lease agreement, landlord and tenant
  es: derecho de arrendamientos, contrato de alquiler, arrendamientos urbanos, desahucio, LAU, fianza de alquiler
  et: üüriõigus, üürileping, üüriõigused
  fi: vuokraoikeus, vuokrasopimus, huoneenvuokralaki, vuokrasopimukset, vuokranantajan oikeudet, vuokraoikeuden, huoneenvuokralain
  fr: droit du bail, bail d'habitation, contrat de location, bail, baux, expulsion locative, état des lieux
  ga: dlí tionóntachta, comhaontú tionóntachta, léas tí, conradh cíosa, RTB
  hr: pravo najma, ugovor o najmu, prava podstanara, iseljenje
  hu: bérleti jog, bérleti szerződés, albérleti szerződés, lakásbérleti szerződés
  it: diritto delle locazioni, contratto di locazione, contratto di affitto, sfratto, cedolare secca
  lt: nuomos teisė, nuomos sutartis, buto nuomos sutartis, nuomos sutarties pavyzdys, nuomos sutarčių
  lv: īres tiesības, īres līgums, īres līguma paraugs, dzīvokļa īres līgums
  mt: liġi tal-kera, kuntratt ta' kera, kirja
  nl: huurrecht, huurovereenkomst, huurcontract, huurcommissie
  pl: prawo najmu, umowa najmu, ochrona lokatorów, prawa lokatorów, umowa wynajmu mieszkania, eksmisja
  pt: direito do arrendamento, contrato de arrendamento, despejo, senhorio, caução de arrendamento
  ro: dreptul locațiunii, contract de închiriere, evacuare chiriaș, garanție chirie
  sk: nájomné právo, nájomná zmluva, zmluva o nájme, práva nájomcu, vysťahovanie
  sl: najemno pravo, najemna pogodba, pogodba o najemu, pravice najemnika, izselitev, izselitve
  sv: hyreskontrakt, hyreslagen, hyresavtal, hyresnämnden
  see: rent, housing

family law:
  bg: семейно право, развод, издръжка, алименти, родителски права, развеждам се, бракоразводен
  cs: rodinné právo, výživné, alimenty, svěření do péče, rozvést se, rozvod manželství
  da: familieret, børnebidrag, forældremyndighed, samvær, adoptere
  de: Familienrecht, ?Unterhalt, Sorgerecht, Adoption, Alimente, Unterhaltszahlung, adoptieren
  el: οικογενειακό δίκαιο, διατροφή τέκνων, επιμέλεια παιδιού
  en: family law, child custody, custody, alimony, maintenance payments, child support
  es: derecho de familia, custodia de los hijos, pensión de alimentos, custodia compartida
  et: perekonnaõigus, abielulahutus, elatis, hooldusõigus, elatisraha, perekonnaõigused, hooldusõigused
  fi: perheoikeus, huoltajuus, elatusapu, elatusmaksu, lapsen huolto, adoptoida, perheoikeuden
  fr: droit de la famille, pension alimentaire, autorité parentale, pension alimentaire impayée
  ga: dlí teaghlaigh, uchtú, colscaradh dlíthiúil, cothabháil linbh, uchtaithe
  hr: obiteljsko pravo, razvod braka, uzdržavanje, razvesti se, alimentacija, skrbništvo nad djecom, uzdržavanje djece
  hu: családjog, tartásdíj, gyerektartás, gyermekelhelyezés, láthatás, gyermektartás
  it: diritto di famiglia, affidamento dei figli, ?separazione, assegno di mantenimento
  lt: šeimos teisė, išlaikymas vaikui, alimentai, ?skyrybos
  lv: ģimenes tiesības, laulības šķiršana, uzturlīdzekļi, šķirties, alimenti
  mt: liġi tal-familja, kustodja tat-tfal, separazzjoni, manteniment
  nl: familierecht, alimentatie, adopteren, ouderlijk gezag
  pl: prawo rodzinne, rozwód, alimenty, rozwieść się, opieka nad dzieckiem
  pt: direito da família, pensão de alimentos, guarda dos filhos, poder paternal, guarda partilhada, responsabilidades parentais
  ro: dreptul familiei, pensie alimentară, custodie, custodia copilului, pensie de întreținere, custodie comună
  sk: rodinné právo, výživné, rozvod manželstva, alimenty, zverenie do starostlivosti
  sl: družinsko pravo, razveza zakonske zveze, preživnina, ločitev, skrbništvo nad otrokom, ločiti se
  sv: familjerätt, vårdnad av barn, underhållsbidrag, vårdnadstvist, adoptera
  see: marriage, child protection, guardianship

inheritance:
  bg: наследство, завещание, наследяване, наследник, наследявам, завещания, наследствен
  cs: dědictví, závěť, pozůstalost, dědit, dědic, dědické řízení, dědický
  da: arv, testamente, skifteret, arving, dødsbo
  de: Erbrecht, ?Erbe, Testament, ?Nachlass, vererben, Erbschaft
  el: κληρονομιά, διαθήκη, κληρονομικό δίκαιο
  en: inheritance, succession, probate, ?will, heir
  es: herencia, testamento, sucesión, heredar, herederos
  et: pärimine, testament, pärand, pärija, pärimise, testamendi, päranna
  fi: perintö, testamentti, perintöoikeus, periä, perillinen, perukirja, perinnöt
  fr: succession, héritage, testament, ?hériter, héritier
  ga: oidhreacht dlí, uacht, probháid, uachtanna
  hr: nasljedstvo, oporuka, nasljeđivanje, ostavina, nasljednik, naslijediti, ostavinska rasprava
  hu: öröklés, végrendelet, hagyaték, örökölni, örökös, végrendeletek, örökség
  it: eredità, testamento, successione ereditaria, ?successione, ereditare
  lt: paveldėjimas, testamentas, palikimas, paveldėti, įpėdinis
  lv: mantojums, testaments, mantošana, mantinieks
  mt: wirt, testment, suċċessjoni, werriet
  nl: erfenis, testament, erfrecht, nalatenschap, ?erven, erfgenaam, nalaten
  pl: spadek, testament, dziedziczenie, spadku, spadkobierca, dziedziczyć
  pt: herança, testamento, sucessões, herdar, herdeiro, habilitação de herdeiros
  ro: moștenire, testament, succesiune, moșteniri, certificat de moștenitor
  sk: dedičstvo, závet, dedenie, dediť, dedič, dedičský, testament
  sl: dedovanje, oporoka, zapuščina, dediščina po starših, dedič, dedovati, zapuščinski
  sv: arv, testamente, arvsrätt, arvinge, bouppteckning
  see: family law, inheritance tax, notary

criminal law:
  bg: наказателно право, наказателен кодекс, прокуратура, наказателен, прокурор, наказателни
  cs: trestní právo, trestní zákoník, státní zastupitelství, trestní, prokurátor, státní zástupce
  da: strafferet, straffelov, anklagemyndighed, anklager, straffesag
  de: Strafrecht, Strafgesetzbuch, Staatsanwaltschaft, Strafverfahren, StGB, Anzeige erstatten, Staatsanwalt
  el: ποινικό δίκαιο, ποινικός κώδικας, εισαγγελία, ποινικός, εισαγγελέας
  en: criminal law, penal code, prosecution, public prosecutor, prosecutor, criminal code
  es: derecho penal, código penal, fiscalía, penal, abogado penalista
  et: karistusõigus, karistusseadustik, prokuratuur, prokurör, karistusõiguslik, karistusõigused
  fi: rikosoikeus, rikoslaki, syyttäjä, rikosjuttu, syyte, rikosoikeuden, rikoslain
  fr: droit pénal, code pénal, procureur, parquet judiciaire, pénal, droit criminel
  ga: dlí coiriúil, ionchúiseamh, ionchúisitheoir poiblí
  hr: kazneno pravo, kazneni zakon, državno odvjetništvo, kazneni, državni odvjetnik, DORH
  hu: büntetőjog, büntető törvénykönyv, ügyészség, ügyész, büntetőeljárás, BTK, büntetőper
  it: diritto penale, codice penale, procura della Repubblica, ?penale, pubblico ministero, procura penale
  lt: baudžiamoji teisė, baudžiamasis kodeksas, prokuratūra, prokuroras, baudžiamoji byla
  lv: krimināltiesības, krimināllikums, prokuratūra, prokurors, krimināllieta
  mt: liġi kriminali, kodiċi kriminali, prosekuzzjoni
  nl: strafrecht, wetboek van strafrecht, openbaar ministerie, aangifte politie, officier van justitie, strafzaak
  pl: prawo karne, kodeks karny, prokuratura, karny, prokurator, adwokat karny
  pt: direito penal, código penal, ministério público, ?penal, procurador do ministério público, processo penal
  ro: drept penal, cod penal, parchet, ?penal, procuror, dosar penal
  sk: trestné právo, trestný zákon, prokuratúra, trestný, prokurátor
  sl: kazensko pravo, kazenski zakonik, državno tožilstvo, kazenski, tožilstvo, tožilec, tožilca
  sv: straffrätt, brottsbalken, åklagare, polisanmäla, åtala
  see: crime, court, punishment

civil law:
  bg: гражданско право, граждански процес
  cs: občanské právo, občanský zákoník
  da: civilret, privatret
  de: Zivilrecht, Bürgerliches Gesetzbuch, BGB, Privatrecht
  el: αστικό δίκαιο, αστικός κώδικας
  en: civil law, private law, civil code
  es: derecho civil, código civil
  et: tsiviilõigus, eraõigus, tsiviilõigused, eraõigused
  fi: siviilioikeus, yksityisoikeus, siviilioikeuden, yksityisoikeuden
  fr: droit civil, code civil
  ga: dlí sibhialta
  hr: građansko pravo
  hu: polgári jog, polgári törvénykönyv, PTK
  it: diritto civile, codice civile
  lt: civilinė teisė, civilinis kodeksas
  lv: civiltiesības, civillikums
  mt: liġi ċivili, kodiċi ċivili
  nl: burgerlijk recht, civiel recht, burgerlijk wetboek
  pl: prawo cywilne, kodeks cywilny
  pt: direito civil, código civil
  ro: drept civil, cod civil
  sk: občianske právo, občiansky zákonník
  sl: civilno pravo, obligacijski zakonik
  sv: civilrätt, privaträtt
  see: law, contract

administrative law:
  bg: административно право, административен акт
  cs: správní právo, správní řízení
  da: forvaltningsret, forvaltningslov
  de: Verwaltungsrecht, Verwaltungsverfahren, Verwaltungsakt
  el: διοικητικό δίκαιο, διοικητική πράξη
  en: administrative law, administrative decision, administrative procedure
  es: derecho administrativo, acto administrativo, procedimiento administrativo
  et: haldusõigus, haldusmenetlus, haldusõigused
  fi: hallinto-oikeus, hallintopäätös, hallinto-oikeuden, hallintopäätöksen
  fr: droit administratif, acte administratif
  ga: dlí riaracháin, cinneadh riaracháin
  hr: upravno pravo, upravni postupak
  hu: közigazgatási jog, közigazgatási eljárás
  it: diritto amministrativo, atto amministrativo
  lt: administracinė teisė, administracinis sprendimas
  lv: administratīvās tiesības, administratīvais akts
  mt: liġi amministrattiva
  nl: bestuursrecht, administratief recht
  pl: prawo administracyjne, decyzja administracyjna
  pt: direito administrativo, ato administrativo
  ro: drept administrativ, act administrativ
  sk: správne právo, správne konanie
  sl: upravno pravo, upravni postopek
  sv: förvaltningsrätt, förvaltningslagen
  see: public administration, law

punishment:
  bg: наказание, наказания, глоба за нарушение
  cs: trest, pokuta, sankce za přestupek
  da: straf, bøde, dømt
  de: Strafe, Geldstrafe, bestrafen
  el: ποινή, πρόστιμο
  en: punishment, penalty, ?fine, sentencing
  es: sanción administrativa, multa, pena, sanción, castigo, condena
  et: karistus, trahv, karistused
  fi: rangaistus, sakko, rangaistukset, vankeus, vankeuden
  fr: peine, amende, condamnation, sanction pénale
  ga: pionós, fíneáil, fíneálacha, fíneála
  hr: kazna, novčana kazna, globa, prekršajni nalog
  hu: büntetés, bírság, pénzbírság
  it: sanzione amministrativa, multa, ?pena, sanzione, condanna
  lt: bausmė, bauda, administracinė nuobauda
  lv: sods, naudas sods, soda nauda
  mt: piena, multa, ċitazzjoni, penali
  nl: straf, boete, geldboete, boetes, bekeuring, straffen
  pl: kara, grzywna, mandat karny, mandat, grzywien
  pt: coima, multa, pena, sanção, condenação
  ro: amendă, pedeapsă, contravenție, amenzi, pedepse, condamnare
  sk: trest, pokuta
  sl: kazen, globa, kazni, položnica za kazen
  sv: straff, böter, sanktionsavgift, bötesbelopp, bestraffning
  see: criminal law, traffic offence, prison

criminal record:
  bg: свидетелство за съдимост, съдимост, съдебно минало
  cs: výpis z rejstříku trestů, rejstřík trestů, trestní rejstřík, bezúhonnost
  da: straffeattest, børneattest, ren straffeattest
  de: Führungszeugnis, Vorstrafe, Strafregister, polizeiliches Führungszeugnis
  el: ποινικό μητρώο, αντίγραφο ποινικού μητρώου
  en: criminal record, criminal record certificate, background check, police check, police certificate
  es: antecedentes penales, certificado de antecedentes penales, ?antecedentes, certificado de delitos sexuales
  et: karistusregister, karistusregistri väljavõte
  fi: rikosrekisteri, rikosrekisteriote
  fr: casier judiciaire, extrait de casier judiciaire, casier, bulletin n°3, B3
  ga: taifead coiriúil, grinnfhiosrúchán, grinnfhiosrúcháin
  hr: kaznena evidencija, potvrda o nekažnjavanju, nekažnjavanje, uvjerenje o nekažnjavanju
  hu: erkölcsi bizonyítvány, bűnügyi nyilvántartás, priusz
  it: casellario giudiziale, certificato penale, casellario, fedina penale, carichi pendenti
  lt: teistumas, teistumo pažyma
  lv: sodāmība, sodāmības izziņa
  mt: kondotta, ċertifikat tal-kondotta, fedina penali
  nl: verklaring omtrent het gedrag, VOG, strafblad
  pl: zaświadczenie o niekaralności, krajowy rejestr karny, KRK, niekaralność
  pt: registo criminal, certificado de registo criminal, registos criminais, certificado criminal, antecedentes criminais
  ro: cazier judiciar, cazier, certificat de cazier, cazier online
  sk: výpis z registra trestov, register trestov, bezúhonnosť
  sl: potrdilo o nekaznovanosti, kazenska evidenca, nekaznovanost
  sv: belastningsregister, belastningsregisterutdrag, utdrag ur belastningsregistret
  see: crime, police

fundamental rights:
  bg: основни права, права на човека, човешки права
  cs: základní práva, lidská práva
  da: grundlæggende rettigheder, menneskerettigheder, menneskeret, frihedsrettigheder
  de: Grundrechte, Menschenrechte, Bürgerrechte
  el: θεμελιώδη δικαιώματα, ανθρώπινα δικαιώματα, ατομικά δικαιώματα
  en: fundamental rights, human rights, civil rights
  es: derechos fundamentales, derechos humanos, derechos civiles, derechos del hombre, libertades públicas
  et: põhiõigused, inimõigused
  fi: perusoikeudet, ihmisoikeudet
  fr: droits fondamentaux, droits de l'homme, droits humains, libertés publiques, libertés fondamentales
  ga: cearta bunúsacha, cearta an duine
  hr: temeljna prava, ljudska prava
  hu: alapvető jogok, emberi jogok, alapjogok
  it: diritti fondamentali, diritti umani, diritti civili, diritti dell'uomo
  lt: pagrindinės teisės, žmogaus teisės
  lv: pamattiesības, cilvēktiesības
  mt: drittijiet fundamentali, drittijiet tal-bniedem
  nl: grondrechten, mensenrechten, burgerrechten
  pl: prawa podstawowe, prawa człowieka, prawa obywatelskie
  pt: direitos fundamentais, direitos humanos, direitos do homem, liberdades
  ro: drepturi fundamentale, drepturile omului, drepturi și libertăți
  sk: základné práva, ľudské práva
  sl: temeljne pravice, človekove pravice
  sv: grundläggande rättigheter, mänskliga rättigheter
  see: constitution, discrimination, freedom of expression

freedom of expression:
  bg: свобода на изразяване, свобода на словото, свобода на печата, цензура
  cs: svoboda projevu, svoboda tisku, cenzura
  da: ytringsfrihed, pressefrihed, censur
  de: Meinungsfreiheit, Pressefreiheit, Zensur, Versammlungsfreiheit
  el: ελευθερία της έκφρασης, ελευθερία του τύπου, λογοκρισία
  en: freedom of expression, freedom of speech, press freedom, censorship
  es: libertad de expresión, libertad de prensa, censura
  et: sõnavabadus, ajakirjandusvabadus, tsensuur
  fi: sananvapaus, lehdistönvapaus, sensuuri, sananvapauden, lehdistönvapauden
  fr: liberté d'expression, liberté de la presse, censure
  ga: saoirse cainte, saoirse an phreasa, cinsireacht
  hr: sloboda izražavanja, sloboda govora, sloboda medija
  hu: véleménynyilvánítás szabadsága, szólásszabadság, sajtószabadság, cenzúra, cenzúrák
  it: libertà di espressione, libertà di stampa, censura
  lt: saviraiškos laisvė, žodžio laisvė, spaudos laisvė
  lv: vārda brīvība, preses brīvība, cenzūra
  mt: libertà tal-espressjoni, libertà tal-istampa, ċensura
  nl: vrijheid van meningsuiting, persvrijheid, censuur
  pl: wolność słowa, wolność wypowiedzi, wolność prasy, cenzura
  pt: liberdade de expressão, liberdade de imprensa, censura
  ro: libertatea de exprimare, libertatea presei, cenzură
  sk: sloboda prejavu, sloboda tlače, cenzúra
  sl: svoboda izražanja, svoboda tiska, cenzura
  sv: yttrandefrihet, pressfrihet, censur
  see: fundamental rights, content moderation

children's rights:
  bg: права на детето, права на децата
  cs: práva dítěte, práva dětí
  da: børns rettigheder, børnekonventionen
  de: Kinderrechte, Rechte des Kindes
  el: δικαιώματα του παιδιού, δικαιώματα των παιδιών
  en: children's rights, rights of the child
  es: derechos del niño, derechos de la infancia
  et: lapse õigused, laste õigused
  fi: lapsen oikeudet, lasten oikeudet
  fr: droits de l'enfant, droits des enfants
  ga: cearta leanaí, cearta an linbh
  hr: prava djeteta, prava djece
  hu: gyermekjogok, gyermekek jogai
  it: diritti dei bambini, diritti dell'infanzia
  lt: vaiko teisės, vaikų teisės
  lv: bērnu tiesības, bērna tiesības
  mt: drittijiet tat-tfal
  nl: kinderrechten, rechten van het kind
  pl: prawa dziecka, prawa dzieci
  pt: direitos da criança, direitos das crianças
  ro: drepturile copilului, drepturile copiilor
  sk: práva dieťaťa, práva detí
  sl: otrokove pravice, pravice otrok
  sv: barns rättigheter, barnkonventionen
  see: child protection, fundamental rights

whistleblowing:
  bg: подаване на сигнали, канал за подаване на сигнали
  cs: whistleblowing, oznamovatel, ochrana oznamovatelů
  da: whistleblower, whistleblowerordning
  de: Hinweisgebersystem, Whistleblower, Hinweisgeberschutz, Meldestelle
  el: καταγγελία δυσλειτουργιών, πληροφοριοδότης δημοσίου συμφέροντος, whistleblowing, whistleblower
  en: whistleblowing, whistleblower, reporting channel, speak-up line
  es: canal de denuncias, denunciante, protección del informante, canal ético, denuncias internas, denuncia anónima
  et: rikkumisest teavitamine, vilepuhuja
  fi: ilmoituskanava, ilmoittajansuoja, väärinkäytösilmoitus, väärinkäytösilmoituksen
  fr: lanceur d'alerte, canal de signalement, alerte professionnelle, signalement interne
  ga: sceithireacht, sceithire, nochtadh cosanta
  hr: zviždač, prijavitelj nepravilnosti, zaštita prijavitelja
  hu: visszaélés-bejelentés, bejelentővédelem, bejelentővédelmi, visszaélés bejelentő, visszaélés-bejelentő rendszer
  it: whistleblowing, segnalazione di illeciti, segnalante, whistleblower, segnalazione anonima
  lt: pranešėjas apie pažeidimus, pranešėjų apsauga, vidinis pranešimų kanalas
  lv: trauksmes celšana, trauksmes cēlējs
  mt: informatur, żvelar protett
  nl: klokkenluider, klokkenluidersregeling, meldkanaal
  pl: sygnalista, zgłaszanie naruszeń, ochrona sygnalistów, sygnaliści
  pt: canal de denúncias, denunciante, proteção de denunciantes, denúncia anónima
  ro: avertizor în interes public, avertizare de integritate, avertizori, avertizor de integritate, denunț
  sk: oznamovateľ protispoločenskej činnosti, whistleblowing, ochrana oznamovateľov
  sl: žvižgač, prijavitelj nepravilnosti, zaščita prijaviteljev
  sv: visselblåsning, visselblåsare, visselblåsarfunktion
  see: bribery, compliance

bribery:
  bg: подкуп, конфликт на интереси, рушвет
  cs: úplatek, střet zájmů, úplatky, úplatkářství
  da: bestikkelse, interessekonflikt, returkommission
  de: Bestechung, Interessenkonflikt, Schmiergeld
  el: δωροδοκία, σύγκρουση συμφερόντων, μίζα
  en: bribery, anti-corruption, conflict of interest
  es: soborno, conflicto de intereses, cohecho
  et: altkäemaks, huvide konflikt, pistis, altkäemaksu
  fi: lahjonta, eturistiriita
  fr: pot-de-vin, conflit d'intérêts, conflits d'intérêts, dessous-de-table
  ga: breabaireacht, coinbhleacht leasa
  hr: mito, sukob interesa, podmićivanje, korumpiran
  hu: vesztegetés, összeférhetetlenség, kenőpénz, megvesztegetni
  it: tangenti, conflitto di interessi, mazzette, anticorruzione
  lt: kyšininkavimas, interesų konfliktas, kyšis
  lv: kukuļošana, interešu konflikts, kukulis
  mt: tixħim, kunflitt ta' interess, korrott
  nl: omkoping, belangenconflict, smeergeld
  pl: łapówka, konflikt interesów, łapówkarstwo, łapówek
  pt: suborno, conflito de interesses
  ro: mită, conflict de interese, șpagă, dare de mită
  sk: úplatok, konflikt záujmov, úplatkárstvo, úplatky
  sl: podkupnina, nasprotje interesov, podkupovanje
  sv: mutor, intressekonflikt, muta tjänsteman
  see: fraud, transparency, whistleblowing

legal obligation:
  bg: правно задължение, нормативни изисквания
  cs: právní povinnost, zákonné požadavky
  da: retlig forpligtelse, lovkrav
  de: gesetzliche Pflicht, Rechtspflicht, ?Auflagen, gesetzliche Anforderungen
  el: νομική υποχρέωση, νομικές απαιτήσεις
  en: legal obligation, legal requirement, duty, mandatory, obligations, obligatory, compulsory
  es: obligación legal, requisitos legales, obligatorio, obligaciones legales, ?obligación, obligatoriedad, obligaciones
  et: juriidiline kohustus, õiguslik nõue
  fi: lakisääteinen velvoite, lakisääteinen vaatimus
  fr: obligation légale, exigences légales, obligatoire, ?obligation, obligations réglementaires
  ga: oibleagáid dhlíthiúil, ceanglas dlíthiúil
  hr: zakonska obveza, zakonski zahtjevi
  hu: jogi kötelezettség, jogszabályi követelmény
  it: obbligo di legge, obbligo legale, requisiti di legge, ?obbligatorio, obbligo, obblighi
  lt: teisinė prievolė, teisiniai reikalavimai
  lv: juridisks pienākums, tiesiskās prasības
  mt: obbligu legali, rekwiżit legali
  nl: wettelijke verplichting, wettelijke eis, verplicht
  pl: obowiązek prawny, wymogi prawne
  pt: obrigação legal, requisitos legais, obrigações legais, obrigatório, ?obrigação, requisito legal
  ro: obligație legală, cerințe legale, obligații legale, obligatoriu, ?obligație
  sk: zákonná povinnosť, právne požiadavky, právnych požiadaviek
  sl: zakonska obveznost, pravna obveznost, zakonske zahteve
  sv: rättslig förpliktelse, lagkrav, lagstadgad skyldighet
  see: compliance, law, reporting obligation

reporting obligation:
  bg: задължение за докладване, задължение за уведомяване
  cs: oznamovací povinnost, ohlašovací povinnost
  da: indberetningspligt, anmeldelsespligt
  de: Meldepflicht, Berichtspflicht, Anzeigepflicht
  el: υποχρέωση αναφοράς, υποχρέωση γνωστοποίησης
  en: reporting obligation, notification requirement, mandatory reporting
  es: obligación de información, obligación de notificación
  et: aruandluskohustus, teavitamiskohustus, aruandluskohustused, teavitamiskohustused
  fi: ilmoitusvelvollisuus, raportointivelvollisuus, ilmoitusvelvollisuuden, raportointivelvollisuuden
  fr: obligation de déclaration, obligation de notification
  ga: oibleagáid tuairiscithe
  hr: obveza izvješćivanja, obveza prijave
  hu: bejelentési kötelezettség, jelentéstételi kötelezettség
  it: obbligo di comunicazione, obbligo di notifica
  lt: pranešimo prievolė, ataskaitų teikimo prievolė
  lv: ziņošanas pienākums, paziņošanas pienākums
  mt: obbligu ta' rappurtar, obbligu ta' notifika
  nl: meldplicht, rapportageverplichting
  pl: obowiązek zgłoszenia, obowiązek sprawozdawczy
  pt: obrigação de comunicação, obrigação de notificação
  ro: obligație de raportare, obligație de notificare
  sk: oznamovacia povinnosť, ohlasovacia povinnosť
  sl: obveznost poročanja, obveznost obveščanja
  sv: rapporteringsskyldighet, anmälningsplikt
  see: legal obligation, reporting

limitation period:
  bg: давност
  cs: promlčení
  da: forældelse
  de: Verjährung
  el: παραγραφή
  en: limitation period, statute of limitations
  es: prescripción legal, prescripción de delitos, plazo de prescripción
  et: aegumine, aegumise
  fi: vanhentuminen, vanhentumisen
  fr: prescription légale, délai de prescription
  ga: teorainn ama
  hr: zastara
  hu: elévülés
  it: prescrizione legale, prescrizione del reato, termini di prescrizione
  lt: senaties terminas
  lv: noilgums
  mt: preskrizzjoni
  nl: verjaring
  pl: przedawnienie
  pt: prescrição legal, prazo de prescrição, prescrição de dívidas
  ro: prescripție legală, termen de prescripție
  sk: premlčanie
  sl: zastaranje
  sv: preskription
  see: legal obligation, deadline

local bylaw:
  bg: общинска наредба, решения на общинския съвет
  cs: obecně závazná vyhláška, obecní vyhláška, obecních vyhlášek
  da: kommunal vedtægt, kommunalt regulativ
  de: Ortsrecht, Gemeindesatzung, Satzungen, kommunale Satzung, Gemeindeordnung
  el: δημοτικός κανονισμός, κανονιστική απόφαση δήμου
  en: local bylaw, bylaws, municipal regulation, local law
  es: ordenanza municipal, normativa municipal, reglamento municipal
  et: valla määrus, linna määrus, omavalitsuse määrus, omavalitsuse määrused
  fi: kunnan säännöt, hallintosääntö, järjestyssääntö, hallintosäännön, järjestyssäännön
  fr: arrêté municipal, règlement municipal, délibérations
  ga: fodhlí, fodhlíthe
  hr: gradska odluka, opći akt općine
  hu: önkormányzati rendelet, helyi rendelet
  it: regolamento comunale, ordinanza comunale, ordinanza del sindaco
  lt: savivaldybės sprendimas, savivaldybės taisyklės
  lv: saistošie noteikumi, pašvaldības noteikumi
  mt: liġi sekondarja lokali, regolament tal-kunsill lokali
  nl: gemeentelijke verordening, plaatselijke verordening, APV
  pl: uchwała rady gminy, prawo miejscowe
  pt: regulamento municipal, postura municipal, regulamentos municipais, posturas municipais
  ro: hotărâre de consiliu local, regulament local, HCL, hotărâri de consiliu local, hotărârea consiliului local
  sk: všeobecne záväzné nariadenie, VZN
  sl: občinski odlok, občinski predpisi
  sv: kommunal författningssamling, lokala ordningsföreskrifter
  see: municipality, city council, regulation

ownership:
  bg: право на собственост, собственик, вещни права, собственост, собственици, притежавам
  cs: vlastnictví, vlastník, vlastnické právo, majitel, vlastníci, vlastnit
  da: ejendomsret, ejer, ejerskab, eje, ejerforhold
  de: Eigentum, Eigentümer, Eigentumsrecht, Sachenrecht, Eigentümerin, Besitz
  el: κυριότητα, ιδιοκτήτης, ιδιοκτησία, ιδιοκτησίες
  en: ownership, owner, property rights, title deed, proprietor, landowner
  es: propietario, derecho de propiedad, titularidad, ?propiedad, dueño, ?titular
  et: omandiõigus, omanik, omand, omandus, omandiõigused
  fi: omistusoikeus, omistaja, omistajuus, omistaa, omistusoikeuden, omistajuuden
  fr: droit de propriété, propriétaire, titre de propriété, propriété, nue-propriété
  ga: úinéireacht, úinéir, cearta maoine, úinéirí
  hr: vlasništvo, vlasnik, pravo vlasništva, vlasnici, vlasnički, posjed
  hu: tulajdonjog, tulajdonos, tulajdon, birtok
  it: proprietario, diritto di proprietà, titolarità, ?proprietà, nuda proprietà
  lt: nuosavybė, savininkas, nuosavybės teisė
  lv: īpašumtiesības, īpašnieks, īpašums
  mt: sjieda, sid, dritt ta' proprjetà
  nl: eigendom, eigenaar, eigendomsrecht, ?bezit
  pl: własność, właściciel, prawo własności, posiadanie, właścicielski, właścicielskiego
  pt: proprietário, direito de propriedade, titularidade, ?propriedade, ?dono
  ro: proprietar, drept de proprietate, titlu de proprietate, ?proprietate, acte de proprietate, titluri de proprietate
  sk: vlastníctvo, vlastník, vlastnícke právo, majiteľ, vlastniť, vlastníci
  sl: lastništvo, lastnik, lastninska pravica, lastniški, posest
  sv: äganderätt, ägare, ägande, äga, ägarskap, ägarna
  see: real estate, land registry

expropriation:
  bg: отчуждаване, реституция
  cs: vyvlastnění, restituce
  da: ekspropriation
  de: Enteignung, Restitution
  el: απαλλοτρίωση
  en: expropriation, compulsory purchase, restitution
  es: expropiación, expropiación forzosa, expropiar, terrenos expropiados
  et: sundvõõrandamine, riigistamine, sundvõõrandamise, riigistamise
  fi: pakkolunastus, pakkolunastuksen
  fr: expropriation, restitution de biens
  ga: díshealbhú, ceannach éigeantach, díshealbhaithe
  hr: izvlaštenje, povrat imovine
  hu: kisajátítás, kárpótlás
  it: espropriazione, esproprio, esproprio terreni
  lt: nusavinimas, turto paėmimas visuomenės poreikiams
  lv: atsavināšana, nekustamā īpašuma atsavināšana
  mt: esproprjazzjoni
  nl: onteigening
  pl: wywłaszczenie
  pt: expropriação, expropriações, expropriar
  ro: expropriere, retrocedare, despăgubiri expropriere, retrocedări
  sk: vyvlastnenie, reštitúcia, reštitúcií
  sl: razlastitev, denacionalizacija, razlastitve
  sv: expropriation, tvångsinlösen
  see: ownership

company register:
  bg: търговски регистър, регистър на юридическите лица, справка за фирма, ТР
  cs: obchodní rejstřík, rejstřík firem, ARES, justice.cz, živnostenský rejstřík, výpis z rejstříku
  da: virksomhedsregister, CVR, selskabsregister, selskabsregistre
  de: Handelsregister, Unternehmensregister, Firmenbuch, Handelsregisterauszug, Firmenregister, Gewerberegister
  el: εμπορικό μητρώο, ΓΕΜΗ, μητρώο επιχειρήσεων, ΓΕΜΗ αριθμός, στοιχεία εταιρείας
  en: company register, commercial register, business register, companies house, company registry, trade register, register a company
  es: registro mercantil, registro de empresas, CIF de empresa, denominación social
  et: äriregister, ettevõtteregister, ettevõtte registreerimine, registrikaart, ettevõtte registreerimise
  fi: kaupparekisteri, yritysrekisteri, YTJ
  fr: registre du commerce, Kbis, registre des sociétés, RCS, extrait Kbis, immatriculation d'entreprise, infogreffe
  ga: clár cuideachtaí, an Oifig um Chlárú Cuideachtaí, clárú cuideachta
  hr: sudski registar, poslovni registar, registar trgovačkih društava, izvadak iz registra, obrtni registar
  hu: cégjegyzék, cégnyilvántartás
  it: registro delle imprese, visura camerale, registro imprese, ?visura, registro aziende
  lt: juridinių asmenų registras, įmonių registras, įmonės registracija, įmonės steigimas, JAR išrašas
  lv: uzņēmumu reģistrs, komercreģistrs, uzņēmuma reģistrācija, UR, uzņēmuma dibināšana, firmas reģistrācija
  mt: reġistru tan-negozji, reġistru tal-kumpaniji, MBR, reġistrazzjoni ta' kumpanija, iftaħ kumpanija
  nl: handelsregister, KvK-register, Kruispuntbank van Ondernemingen
  pl: krajowy rejestr sądowy, KRS, rejestr przedsiębiorców, CEIDG, rejestr firm, odpis KRS
  pt: registo comercial, registo de empresas, certidão permanente, empresa na hora, registo comercial online, conservatória comercial
  ro: registrul comerțului, ONRC, registru comerțului, certificat constatator, înregistrare firmă
  sk: obchodný register, register právnických osôb, orsr, živnostenský register, výpis z registra
  sl: poslovni register, sodni register, AJPES, AJPES register, izpis iz registra
  sv: företagsregister, bolagsregister, Bolagsverket
  see: company, legal form, beneficial owner

legal form:
  bg: правна форма, дружествено право, юридическо лице, регистрация на ООД, учредяване на фирма, регистрация на фирма
  cs: právní forma, obchodní právo, právnická osoba, společnost s ručením, založení firmy
  da: selskabsform, selskabsret, juridisk person
  de: Rechtsform, Gesellschaftsrecht, Handelsrecht, juristische Person, GmbH gründen
  el: νομική μορφή, εταιρικό δίκαιο, νομικό πρόσωπο, ΕΠΕ, ΑΕ
  en: legal form, company law, legal entity, articles of association, limited company, Ltd, company type
  es: forma jurídica, derecho de sociedades, persona jurídica, SL, SA, autónomo o sociedad, estatutos sociales
  et: õiguslik vorm, äriõigus, juriidiline isik, osaühing, aktsiaselts, äriõigused, aktsiaseltsi
  fi: yhtiömuoto, yhtiöoikeus, oikeushenkilö, yhtiömuodon, yhtiöoikeuden
  fr: forme juridique, droit des sociétés, personne morale, statut juridique, SARL, SAS, statuts de société
  ga: foirm dhlíthiúil, dlí cuideachtaí, eintiteas dlíthiúil
  hr: pravni oblik, pravo društava, pravna osoba, osnivanje tvrtke, društvo s ograničenom, jednostavno društvo
  hu: társasági forma, társasági jog, jogi személy
  it: forma giuridica, diritto societario, persona giuridica, SRL, SPA, ragione sociale, statuto societario
  lt: teisinė forma, bendrovių teisė, juridinis asmuo, MB, mažoji bendrija, akcinė bendrovė
  lv: juridiskā forma, komerctiesības, juridiska persona, sabiedrība ar ierobežotu, akciju sabiedrība
  mt: forma legali, liġi tal-kumpaniji, entità legali
  nl: rechtsvorm, vennootschapsrecht, rechtspersoon
  pl: forma prawna, prawo spółek, osoba prawna, założenie spółki
  pt: forma jurídica, direito das sociedades, pessoa coletiva, unipessoal, sociedade por quotas, estatutos, Lda
  ro: formă juridică, dreptul societăților, persoană juridică, formă de organizare, PFA sau SRL, act constitutiv
  sk: právna forma, obchodné právo, právnická osoba, spoločnosť s ručením, založenie firmy
  sl: pravna oblika, pravo družb, pravna oseba, ustanovitev podjetja, družba z omejeno
  sv: företagsform, bolagsrätt, juridisk person
  see: company register, company

debt enforcement:
  bg: съдебен изпълнител, принудително изпълнение, ЧСИ, запор, съдебни изпълнители
  cs: exekutor, exekuční
  da: fogedret, tvangsauktion
  de: Zwangsvollstreckung, Gerichtsvollzieher, Pfändung, Vollstreckungen
  el: αναγκαστική εκτέλεση, δικαστικός επιμελητής, κατάσχεση
  en: debt enforcement, bailiff, foreclosure, debt collector, seizure
  es: ejecución judicial, embargo, agente judicial, procurador
  et: täitemenetlus, kohtutäitur, sundtäitmine, arestimine, sundtäitmise, arestimise
  fi: ulosotto, perintätoimisto, pakkohuutokauppa, ulosottovelka, ulosottomies, ulosottomiehen
  fr: huissier, commissaire de justice, recouvrement de créances, saisie, huissier de justice
  ga: forfheidhmiú fiachais, báille, bailiú fiachais
  hr: ovrha, javni ovršitelj, naplata duga, blokada računa, FINA ovrha
  hu: végrehajtás, bírósági végrehajtó, végrehajtó, letiltás, ingatlanárverés
  it: pignoramento, ufficiale giudiziario, esecuzione forzata, cartella esattoriale, ?riscossione
  lt: antstolis, priverstinis vykdymas, areštas turtui, turto areštas
  lv: tiesu izpildītājs, piespiedu izpilde, arests mantai, piespiedu izpilžu
  mt: marixxall tal-qorti, infurzar tad-dejn
  nl: deurwaarder, gerechtsdeurwaarder, beslaglegging
  pl: egzekucja komornicza, komornik, komornicy, egzekucja, licytacja komornicza
  pt: penhora, agente de execução, injunção, execução fiscal
  ro: executare silită, executor judecătoresc, ?executor, executori judecătorești, poprire, popriri, executări silite
  sk: exekútor, exekučný
  sl: izvršba, izvršitelj, izterjava, rubež
  sv: utmätning, Kronofogden, exekutiv auktion, exekutiv försäljning, löneutmätning
  see: debt, insolvency, court

evidence:
  bg: доказателство, вещо лице, свидетел, експертиза
  cs: důkaz, svědek, soudní znalec, svědci, svědectví, znalec, svědku
  da: bevis, vidne, skønsmand, bevismateriale, skønsmænd
  de: Beweis, Zeuge, Sachverständiger, ?Nachweis, Gutachter
  el: αποδεικτικό στοιχείο, μάρτυρας, πραγματογνώμονας, αποδείξεις και μάρτυρες, πραγματογνωμοσύνη
  en: evidence, witness, expert witness, proof
  es: prueba judicial, testigo, perito judicial, testimonio, peritaje
  et: tõend, tunnistaja, kohtuekspert, tõendid, kohtueksperdi
  fi: todiste, todistaja, todistelu
  fr: preuve, témoin, expert judiciaire, témoignage
  ga: fianaise, finné, finné saineolach
  hr: dokaz, svjedok, sudski vještak, svjedoci, vještak
  hu: bizonyíték, tanú, igazságügyi szakértő, bizonyítékok, tanúk, bizonyítás
  it: prova giudiziaria, testimone, perito del tribunale, ?prove, perizie giudiziarie
  lt: įrodymas, liudytojas, teismo ekspertas
  lv: pierādījums, liecinieks, tiesu eksperts
  mt: evidenza, xhud, espert tal-qorti
  nl: bewijs, getuige, gerechtsdeskundige, bewijzen, bewijsstuk
  pl: dowód sądowy, świadek, biegły sądowy, świadka, świadkowie, biegły
  pt: prova judicial, testemunha, perito judicial, ?provas, peritagem
  ro: probă judiciară, martor, expert judiciar, ?probe, dovadă, dovezi, expertize judiciare
  sk: dôkaz, svedok, súdny znalec, svedkovia, svedectvo
  sl: dokaz, priča, sodni izvedenec, izvedenec, izvedenca
  sv: bevis, vittne, bevisning, bevismaterial
  see: court, digital forensics

victim support:
  bg: подкрепа на жертви, жертва на престъпление, жертва, пострадал
  cs: pomoc obětem, oběť trestného činu, oběť
  da: offerrådgivning, kriminalitetsoffer
  de: Opferhilfe, Opferschutz, Kriminalitätsopfer
  el: υποστήριξη θυμάτων, θύμα εγκλήματος, θύματα
  en: victim support, victims of crime, crime victim, ?victim, victim help
  es: ayuda a víctimas, atención a víctimas, víctima de delito, ?víctima
  et: ohvriabi, kuriteoohver
  fi: rikosuhripäivystys, uhrien tuki, rikoksen uhri, rikosuhripäivystyksen
  fr: aide aux victimes, victime d'infraction, victimes
  ga: tacaíocht d'íospartaigh, íospartach coireachta
  hr: podrška žrtvama, žrtva kaznenog djela, žrtva, oštećenik, žrtava, oštećenici
  hu: áldozatsegítés, bűncselekmény áldozata
  it: assistenza alle vittime, vittime di reato, ?vittima, aiuto alle vittime
  lt: pagalba nukentėjusiesiems, nusikaltimo auka
  lv: atbalsts cietušajiem, noziegumā cietušais
  mt: appoġġ għall-vittmi, vittma ta' reat
  nl: slachtofferhulp, slachtoffer van misdrijf
  pl: pomoc ofiarom przestępstw, pokrzywdzony, ofiara, ofiary przestępstw, poszkodowany
  pt: apoio à vítima, vítimas de crime, ?vítima, APAV
  ro: sprijin pentru victime, victimele infracțiunilor, ?victime, ajutor pentru victime
  sk: pomoc obetiam, obeť trestného činu, obeť
  sl: pomoč žrtvam, žrtev kaznivega dejanja, žrtev, žrtve, oškodovanec, oškodovanca
  sv: brottsofferstöd, brottsoffer, brottsofferjour
  see: crime, domestic violence

criminal investigation:
  bg: разследване, следствие, арест, следовател, детектив, разследвам, арестуван
  cs: vyšetřování, trestní stíhání, zatčení, detektiv, vyšetřovatel
  da: efterforskning, anholdelse, kriminalpoliti, efterforske, razzia
  de: Ermittlung, Strafverfolgung, Kriminalpolizei, Festnahme, Kripo, ?ermitteln, verhaftet
  el: έρευνα εγκλήματος, ανάκριση, σύλληψη, αστυνομική έρευνα
  en: criminal investigation, law enforcement, arrest, arrest warrant, ?investigation, police investigation
  es: investigación criminal, investigación penal, detención policial, detenidos, investigación policial, policía judicial
  et: kriminaalmenetlus, uurimine, vahistamine, uurimise, vahistamise
  fi: rikostutkinta, esitutkinta, pidätys, tutkia rikos, pidätetty, rikospoliisi, pidätyksen
  fr: enquête judiciaire, enquête de police, arrestation, police judiciaire, enquêteur
  ga: imscrúdú coiriúil, forfheidhmiú an dlí, gabháil, gabhála
  hr: kriminalistička istraga, istraga, uhićenje, detektiv, istražitelj, policijska istraga
  hu: nyomozás, bűnüldözés, letartóztatás, nyomozó, nyomozni, letartóztatott
  it: indagine penale, indagini di polizia, arresto, ?indagini, polizia giudiziaria
  lt: ikiteisminis tyrimas, teisėsauga, suėmimas
  lv: kriminālizmeklēšana, izmeklēšana, arests
  mt: investigazzjoni kriminali, arrest
  nl: opsporing, opsporingsonderzoek, strafrechtelijk onderzoek, arrestatie, recherche, rechercheur, arresteren
  pl: śledztwo, dochodzenie, aresztowanie, organy ścigania, śledczy, areszt tymczasowy, detektyw
  pt: investigação criminal, inquérito judicial, detenção, polícia judiciária, detido, inquérito policial, detenções
  ro: anchetă penală, urmărire penală, arestare, anchete, arestări, procuratură
  sk: vyšetrovanie, trestné stíhanie, zatknutie, detektív, vyšetrovateľ
  sl: kriminalistična preiskava, kazenski pregon, aretacija, detektiv, preiskava, kriminalist
  sv: brottsutredning, förundersökning, gripande, utreda brott, anhållen, spaning
  see: police, crime, criminal law

organised crime:
  bg: организирана престъпност, трафик на наркотици, трафик на хора, мафия, банда
  cs: organizovaný zločin, obchod s drogami, obchod s lidmi, mafie, gang
  da: organiseret kriminalitet, narkotikakriminalitet, menneskehandel
  de: organisierte Kriminalität, Drogenhandel, Menschenhandel, Mafia
  el: οργανωμένο έγκλημα, διακίνηση ναρκωτικών, εμπορία ανθρώπων, μαφία, trafficking
  en: organised crime, drug trafficking, human trafficking, smuggling, organized crime, mafia, drug dealer
  es: crimen organizado, narcotráfico, trata de personas, mafia, ?trata, tráfico de drogas
  et: organiseeritud kuritegevus, narkokuritegevus, inimkaubandus
  fi: järjestäytynyt rikollisuus, huumausainerikos, ihmiskauppa, huumausainerikoksen
  fr: criminalité organisée, trafic de drogue, traite des êtres humains, trafic de stupéfiants, mafia, traite humaine
  ga: coireacht eagraithe, gáinneáil ar dhrugaí, gáinneáil ar dhaoine
  hr: organizirani kriminal, trgovina drogom, trgovanje ljudima, mafija, banda
  hu: szervezett bűnözés, kábítószer-kereskedelem, emberkereskedelem, kábítószer-kereskedelmi, emberkereskedelmi
  it: criminalità organizzata, narcotraffico, tratta di esseri umani, mafia, camorra, spaccio di droga, clan mafioso
  lt: organizuotas nusikalstamumas, prekyba narkotikais, prekyba žmonėmis
  lv: organizētā noziedzība, narkotiku tirdzniecība, cilvēktirdzniecība
  mt: kriminalità organizzata, traffikar tad-droga, traffikar tal-bnedmin
  nl: georganiseerde misdaad, drugshandel, mensenhandel, ondermijning
  pl: przestępczość zorganizowana, handel narkotykami, handel ludźmi, mafia, gang
  pt: crime organizado, tráfico de droga, tráfico de seres humanos, máfia, traficante, tráfico humano
  ro: crimă organizată, trafic de droguri, trafic de persoane, mafie, trafic de carne vie, DIICOT
  sk: organizovaný zločin, obchod s drogami, obchodovanie s ľuďmi, mafia, gang, mafií
  sl: organizirani kriminal, trgovina z drogami, trgovina z ljudmi, mafija, tolpa
  sv: organiserad brottslighet, narkotikabrott, människohandel
  see: crime, money laundering

violent crime:
  bg: насилствено престъпление, убийство, сексуално насилие, убиец, изнасилване, побой, убийци
  cs: násilná trestná činnost, vražda, sexuální násilí, vrah, znásilnění, přepadení, vrazi
  da: voldskriminalitet, drab, voldtægt, vold, mord, overfald, skyderi
  de: Gewaltkriminalität, Mord, Körperverletzung, Gewalttat, Totschlag, Schlägerei
  el: βίαιο έγκλημα, ανθρωποκτονία, σεξουαλική βία, δολοφονία, βιασμός, φόνος
  en: violent crime, homicide, murder, assault, sexual offence, rape, ?violence
  es: delito violento, homicidio, asesinato, agresión sexual, violación, asesino
  et: vägivallakuritegu, tapmine, mõrv, seksuaalvägivald, tapmised, vägistamine, seksuaalvägivalla
  fi: väkivaltarikos, henkirikos, pahoinpitely, seksuaalirikos, murha, tappo, väkivalta
  fr: crime violent, homicide, meurtre, agression sexuelle, agression, viol
  ga: coir fhoréigneach, dúnbhású, dúnmharú, dúnmharaithe, éigniú, dúnbhásaithe, éignithe
  hr: nasilni kriminal, ubojstvo, seksualno nasilje, ubojica, silovanje, napad nožem
  hu: erőszakos bűncselekmény, emberölés, gyilkosság, erőszak, gyilkos, verekedés, késelés
  it: reato violento, omicidio, violenza sessuale, aggressione, stupro, femminicidio
  lt: smurtinis nusikaltimas, nužudymas, seksualinis smurtas, žmogžudystė, išžaginimas
  lv: vardarbīgs noziegums, slepkavība, seksuāla vardarbība, izvarošana
  mt: kriminalità vjolenti, omiċidju, vjolenza sesswali, qtil, stupru
  nl: geweldsmisdrijf, moord, mishandeling, doodslag, geweld, steekpartij
  pl: przestępstwo z użyciem przemocy, zabójstwo, morderstwo, morderca, napad, pobicie, gwałt
  pt: crime violento, homicídio, violência sexual, assassinato, violação, agressão, abuso sexual, estupro
  ro: infracțiune violentă, omor, violență sexuală, viol, agresiune, omoruri, crime violente
  sk: násilná trestná činnosť, vražda, sexuálne násilie, vrah, znásilnenie, prepadnutie
  sl: nasilna kriminaliteta, umor, uboj, spolno nasilje, morilec, posilstvo, morilca
  sv: våldsbrott, mord, misshandel, sexualbrott, våld, skjutningar, slagsmål
  see: crime, domestic violence

vandalism:
  bg: вандализъм, графити, вандал
  cs: vandalismus, graffiti, vandal, ničení majetku
  da: hærværk, graffiti
  de: Vandalismus, Sachbeschädigung, Graffiti
  el: βανδαλισμός, γκράφιτι, γκράφιτι στους τοίχους
  en: vandalism, graffiti, criminal damage, vandalised
  es: vandalismo, grafiti, pintadas, grafitis, destrozos
  et: vandalism, grafiti
  fi: ilkivalta, vahingonteko, graffiti, ilkivallan, graffidin
  fr: vandalisme, ?dégradations, graffiti, ?tag
  ga: loitiméireacht, graifítí
  hr: vandalizam, grafiti, vandali, uništavanje imovine
  hu: vandalizmus, rongálás, graffiti
  it: vandalismo, graffiti, scritte sui muri, danneggiamenti
  lt: vandalizmas, grafičiai
  lv: vandālisms, grafiti
  mt: vandaliżmu, graffiti
  nl: vandalisme, vernieling, graffiti
  pl: wandalizm, graffiti, wandal, zniszczenie mienia
  pt: vandalismo, grafíti, graffiti, estragos
  ro: vandalism, graffiti, vandalizare, distrugere de bunuri, grafitti
  sk: vandalizmus, graffiti, vandal, ničenie majetku
  sl: vandalizem, grafiti, vandali, uničevanje lastnine
  sv: skadegörelse, klotter, vandalism
  see: crime, public safety

juvenile justice:
  bg: престъпност на непълнолетни, детска престъпност
  cs: kriminalita mládeže, soudnictví nad mládeží
  da: ungdomskriminalitet
  de: Jugendkriminalität, Jugendstrafrecht, Jugendgericht, jugendliche Straftäter
  el: παραβατικότητα ανηλίκων, δικαιοσύνη ανηλίκων
  en: juvenile justice, juvenile delinquency, youth crime
  es: justicia juvenil, delincuencia juvenil
  et: noorte kuritegevus, alaealiste õigusrikkumised
  fi: nuorisorikollisuus, nuorisorikollisuuden
  fr: justice des mineurs, délinquance juvénile
  ga: ceartas óige, coireacht óige
  hr: maloljetnička delinkvencija, maloljetničko pravosuđe
  hu: fiatalkorúak bűnözése, fiatalkorú elkövető
  it: giustizia minorile, delinquenza minorile
  lt: nepilnamečių justicija, nepilnamečių nusikalstamumas
  lv: nepilngadīgo noziedzība, nepilngadīgo justīcija
  mt: ġustizzja tal-minorenni, delinkwenza taż-żgħażagħ
  nl: jeugdcriminaliteit, jeugdstrafrecht
  pl: przestępczość nieletnich, sąd dla nieletnich
  pt: justiça juvenil, delinquência juvenil
  ro: justiție juvenilă, delincvență juvenilă
  sk: kriminalita mládeže, súdnictvo pre mladistvých
  sl: mladoletniško prestopništvo, mladinska kriminaliteta
  sv: ungdomsbrottslighet, ungdomsbrott
  see: crime, young people

automated decision:
  bg: автоматизирано вземане на решения, профилиране
  cs: automatizované rozhodování, profilování
  da: automatisk afgørelse, profilering
  de: automatisierte Entscheidung, Profiling, ?Scoring
  el: αυτοματοποιημένη λήψη αποφάσεων, κατάρτιση προφίλ
  en: automated decision, automated decision-making, ?profiling, ?scoring
  es: decisión automatizada, elaboración de perfiles
  et: automatiseeritud otsus, profileerimine, profiilianalüüs, automatiseeritud otsused, profileerimise, profiilianalüüsi
  fi: automaattinen päätöksenteko, profilointi, profiloinnin
  fr: décision automatisée, profilage
  ga: cinneadh uathoibrithe, próifíliú, próifílithe
  hr: automatizirano donošenje odluka, izrada profila
  hu: automatizált döntéshozatal, profilalkotás
  it: decisione automatizzata, profilazione
  lt: automatizuotas sprendimas, profiliavimas
  lv: automatizēts lēmums, profilēšana
  mt: deċiżjoni awtomatizzata, tfassil ta' profili
  nl: geautomatiseerde besluitvorming, profilering
  pl: zautomatyzowane podejmowanie decyzji, profilowanie
  pt: decisão automatizada, definição de perfis
  ro: decizie automatizată, creare de profiluri
  sk: automatizované rozhodovanie, profilovanie
  sl: avtomatizirano odločanje, oblikovanje profilov
  sv: automatiserat beslut, profilering
  see: algorithm, AI regulation, GDPR

privacy by design:
  bg: защита на данните на етапа на проектирането
  cs: záměrná ochrana osobních údajů
  da: databeskyttelse gennem design
  de: Datenschutz durch Technikgestaltung, Privacy by Design, Datensparsamkeit, Datenminimierung
  el: προστασία δεδομένων από τον σχεδιασμό, ελαχιστοποίηση δεδομένων
  en: privacy by design, data minimisation, privacy by default
  es: protección de datos desde el diseño, minimización de datos
  et: lõimitud andmekaitse, minimaalsuse põhimõte
  fi: sisäänrakennettu tietosuoja, tietojen minimointi
  fr: protection des données dès la conception, minimisation des données
  ga: cosaint sonraí trí dhearadh, íoslaghdú sonraí
  hr: tehnička i integrirana zaštita podataka, smanjenje količine podataka
  hu: beépített adatvédelem, adattakarékosság
  it: protezione dei dati fin dalla progettazione, minimizzazione dei dati
  lt: pritaikytoji duomenų apsauga, duomenų kiekio mažinimas
  lv: integrēta datu aizsardzība, datu minimizēšana
  mt: protezzjoni tad-data mid-disinn, minimizzazzjoni tad-data
  nl: gegevensbescherming door ontwerp, privacy by design, dataminimalisatie
  pl: ochrona danych w fazie projektowania, minimalizacja danych
  pt: proteção de dados desde a conceção, minimização dos dados
  ro: protecția datelor începând cu momentul conceperii, minimizarea datelor
  sk: špecificky navrhnutá ochrana údajov, minimalizácia údajov
  sl: vgrajeno varstvo podatkov, najmanjši obseg podatkov
  sv: inbyggt dataskydd, uppgiftsminimering
  see: data protection, privacy-enhancing technology

jurisdiction:
  bg: приложимо право, юрисдикция, компетентен съд
  cs: rozhodné právo, jurisdikce, soudní příslušnost
  da: lovvalg, værneting, jurisdiktion
  de: anwendbares Recht, Gerichtsstand, Rechtsraum
  el: εφαρμοστέο δίκαιο, δικαιοδοσία
  en: jurisdiction, applicable law, governing law
  es: jurisdicción, ley aplicable, derecho aplicable
  et: kohaldatav õigus, jurisdiktsioon, kohtualluvus
  fi: sovellettava laki, lainkäyttövalta, oikeuspaikka, lainkäyttövallan, toimivalta
  fr: droit applicable, loi applicable, compétence judiciaire
  ga: dlínse, dlí is infheidhme
  hr: mjerodavno pravo, nadležnost suda, jurisdikcija
  hu: alkalmazandó jog, joghatóság, illetékesség
  it: legge applicabile, foro competente, giurisdizione
  lt: taikytina teisė, jurisdikcija
  lv: piemērojamie tiesību akti, jurisdikcija
  mt: liġi applikabbli, ġurisdizzjoni
  nl: toepasselijk recht, rechtsbevoegdheid, bevoegde rechter
  pl: prawo właściwe, jurysdykcja
  pt: lei aplicável, jurisdição, foro competente
  ro: legea aplicabilă, jurisdicție
  sk: rozhodné právo, jurisdikcia, jurisdikcií
  sl: veljavno pravo, sodna pristojnost, jurisdikcija
  sv: tillämplig lag, jurisdiktion, domsrätt
  see: contract, extraterritorial access

lawful interception:
  bg: законно прихващане, съхраняване на трафични данни, подслушване
  cs: odposlech, uchovávání provozních údajů, odposlechu
  da: aflytning, logningspligt
  de: Telekommunikationsüberwachung, Vorratsdatenspeicherung, Abhören
  el: νόμιμη συνακρόαση, παρακολούθηση επικοινωνιών, υποκλοπή
  en: lawful interception, wiretapping, communications surveillance, mass surveillance
  es: interceptación legal, escuchas telefónicas, vigilancia masiva
  et: pealtkuulamine, sideandmete säilitamine, pealtkuulamise, sideandmete säilitamise
  fi: telekuuntelu, televalvonta, massavalvonta
  fr: interception légale, écoutes téléphoniques, surveillance de masse
  ga: idircheapadh dleathach, faireachas cumarsáide
  hr: zakonito presretanje, prisluškivanje
  hu: törvényes lehallgatás, lehallgatás
  it: intercettazione legale, intercettazioni telefoniche, sorveglianza di massa
  lt: teisėtas perėmimas, pasiklausymas
  lv: likumīga pārtveršana, noklausīšanās
  mt: interċettazzjoni legali, sorveljanza tal-komunikazzjoni
  nl: aftappen, telefoontap, massasurveillance
  pl: podsłuch, kontrola operacyjna, inwigilacja
  pt: interceção legal, escutas telefónicas, vigilância em massa
  ro: interceptare legală, interceptarea comunicațiilor
  sk: odpočúvanie, zákonné odpočúvanie
  sl: zakonito prestrezanje, prisluškovanje
  sv: hemlig avlyssning, avlyssning, massövervakning
  see: privacy, criminal investigation

legal tech:
  bg: правни технологии, електронно правосъдие
  cs: legal tech, elektronická justice, eJustice
  da: legal tech, digital retsforvaltning
  de: Legal Tech, elektronischer Rechtsverkehr, E-Justiz
  el: νομική τεχνολογία, ηλεκτρονική δικαιοσύνη
  en: legal tech, e-justice, legal software
  es: tecnología jurídica, justicia digital, software jurídico
  et: õigustehnoloogia, e-toimik, e-õigusemõistmine, e-õigusemõistmise
  fi: oikeusteknologia, sähköinen oikeudenhoito
  fr: legaltech, justice numérique, logiciel juridique
  ga: teicneolaíocht dlí, ríomhcheartas, ríomhcheartais
  hr: pravna tehnologija, e-pravosuđe
  hu: jogi technológia, e-igazságszolgáltatás
  it: tecnologia legale, giustizia digitale, processo telematico
  lt: teisės technologijos, e. teisingumas
  lv: juridiskās tehnoloģijas, e-tiesiskums
  mt: teknoloġija legali, ġustizzja elettronika
  nl: legaltech, e-justitie, juridische software
  pl: legaltech, e-sąd, oprogramowanie prawnicze
  pt: tecnologia jurídica, justiça eletrónica
  ro: tehnologie juridică, justiție electronică
  sk: legaltech, elektronická justícia, právny softvér
  sl: pravna tehnologija, e-pravosodje
  sv: juridisk teknik, e-juridik, legal tech
  see: legal information, court

model contract:
  bg: примерен договор, типов договор, правни образци, образец на договор, образци на договори, бланка договор
  cs: vzorová smlouva, vzor smlouvy, vzory smluv, vzor dokumentu
  da: standardkontrakt, kontraktskabelon, skabelon til kontrakt, standardaftale
  de: Mustervertrag, Vertragsvorlage, Musterformular, Vertragsmuster, Musterbrief
  el: υπόδειγμα σύμβασης, πρότυπη σύμβαση
  en: model contract, contract template, standard clauses, sample contract
  es: modelo de contrato, contrato tipo, plantilla de contrato
  et: näidisleping, tüüpleping, lepingu põhi
  fi: mallisopimus, sopimuspohja, valmis sopimus, mallisopimuksen
  fr: contrat type, modèle de contrat, clauses types, modèle de bail
  ga: conradh samhlach, teimpléad conartha
  hr: ogledni ugovor, predložak ugovora, primjer ugovora, obrazac ugovora
  hu: szerződésminta, mintaszerződés, szerződés sablon, iratminta
  it: modello di contratto, contratto tipo, fac simile contratto, bozza di contratto
  lt: pavyzdinė sutartis, sutarties šablonas
  lv: parauglīgums, līguma paraugs
  mt: mudell ta' kuntratt
  nl: modelcontract, voorbeeldcontract, modelovereenkomst, voorbeeldbrief, contractsjabloon, modelbrief, voorbeeldbrieven
  pl: wzór umowy, umowa wzorcowa, wzór pisma, wzory dokumentów
  pt: contrato-tipo, minuta de contrato, modelo de contrato, ?minutas
  ro: model de contract, contract-cadru model, modele de contracte, contract tip
  sk: vzorová zmluva, vzor zmluvy, vzor dokumentu
  sl: vzorčna pogodba, vzorec pogodbe, vzorec dokumenta, vzorci pogodb
  sv: avtalsmall, standardavtal, mallar för avtal, kontraktsmall
  see: contract

international law:
  bg: международно право, международен договор, ООН, международни договори
  cs: mezinárodní právo, mezinárodní smlouva, OSN
  da: folkeret, international traktat
  de: Völkerrecht, internationales Recht, Staatsvertrag, Abkommen
  el: διεθνές δίκαιο, διεθνής συνθήκη, διεθνείς συμβάσεις
  en: international law, treaty, international agreement, ?convention, United Nations
  es: derecho internacional, tratado internacional, ?tratados, ONU, ?tratado
  et: rahvusvaheline õigus, välisleping
  fi: kansainvälinen oikeus, valtiosopimus, valtiosopimuksen
  fr: droit international, ?traité, convention internationale, ONU, ?traités
  ga: dlí idirnáisiúnta, conradh idirnáisiúnta
  hr: međunarodno pravo, međunarodni ugovor
  hu: nemzetközi jog, nemzetközi szerződés
  it: diritto internazionale, trattato internazionale, ?trattati, ONU
  lt: tarptautinė teisė, tarptautinė sutartis
  lv: starptautiskās tiesības, starptautisks līgums
  mt: liġi internazzjonali, trattat
  nl: internationaal recht, verdrag, volkenrecht
  pl: prawo międzynarodowe, umowa międzynarodowa, traktat, ONZ
  pt: direito internacional, tratado internacional, ?tratados, ONU, Nações Unidas
  ro: drept internațional, tratat internațional, ?tratate, ONU
  sk: medzinárodné právo, medzinárodná zmluva, OSN, zmluvy medzi štátmi
  sl: mednarodno pravo, mednarodna pogodba, OZN
  sv: folkrätt, internationell rätt, fördrag
  see: foreign affairs, law

judicial cooperation:
  bg: съдебно сътрудничество, европейска заповед за арест, екстрадиция
  cs: justiční spolupráce, evropský zatykač, vydání osob, extradice
  da: retligt samarbejde, europæisk arrestordre, udlevering
  de: justizielle Zusammenarbeit, europäischer Haftbefehl, ?Auslieferung
  el: δικαστική συνεργασία, ευρωπαϊκό ένταλμα σύλληψης, έκδοση υπόπτων
  en: judicial cooperation, European arrest warrant, extradition
  es: cooperación judicial, orden europea de detención, extradición
  et: õigusalane koostöö, Euroopa vahistamismäärus, väljaandmine, väljaandmise
  fi: oikeudellinen yhteistyö, eurooppalainen pidätysmääräys, luovuttaminen rikoksesta
  fr: coopération judiciaire, mandat d'arrêt européen, extradition
  ga: comhar breithiúnach, barántas gabhála Eorpach, eiseachadadh
  hr: pravosudna suradnja, europski uhidbeni nalog, izručenje
  hu: igazságügyi együttműködés, európai elfogatóparancs, kiadatás
  it: cooperazione giudiziaria, mandato d'arresto europeo, estradizione
  lt: teisminis bendradarbiavimas, Europos arešto orderis, ekstradicija
  lv: tiesu iestāžu sadarbība, Eiropas apcietināšanas orderis, izdošana
  mt: kooperazzjoni ġudizzjarja, mandat ta' arrest Ewropew, estradizzjoni
  nl: justitiële samenwerking, Europees aanhoudingsbevel, uitlevering
  pl: współpraca sądowa, europejski nakaz aresztowania, ekstradycja
  pt: cooperação judiciária, mandado de detenção europeu, extradição
  ro: cooperare judiciară, mandat european de arestare, extrădare
  sk: justičná spolupráca, európsky zatýkací rozkaz, vydávanie osôb
  sl: pravosodno sodelovanje, evropski nalog za prijetje, izročitev, izročitve
  sv: rättsligt samarbete, europeisk arresteringsorder, utlämning för brott
  see: criminal investigation, court

environmental law:
  bg: екологично право, екологично законодателство
  cs: právo životního prostředí, ekologická legislativa
  da: miljøret, miljølovgivning
  de: Umweltrecht, Umweltgesetz
  el: περιβαλλοντικό δίκαιο, περιβαλλοντική νομοθεσία
  en: environmental law, environmental legislation
  es: derecho ambiental, legislación ambiental
  et: keskkonnaõigus, keskkonnaalased õigusaktid, keskkonnaõigused
  fi: ympäristöoikeus, ympäristölainsäädäntö, ympäristöoikeuden, ympäristölainsäädännön
  fr: droit de l'environnement, code de l'environnement
  ga: dlí comhshaoil, reachtaíocht chomhshaoil
  hr: pravo okoliša, propisi o okolišu
  hu: környezetvédelmi jog, környezetjog
  it: diritto ambientale, normativa ambientale
  lt: aplinkos teisė, aplinkosaugos teisės aktai
  lv: vides tiesības, vides tiesību akti
  mt: liġi ambjentali, leġiżlazzjoni ambjentali
  nl: milieurecht, omgevingsrecht, milieuwetgeving
  pl: prawo ochrony środowiska, prawo środowiska
  pt: direito ambiental, legislação ambiental
  ro: dreptul mediului, legislație de mediu
  sk: právo životného prostredia, environmentálne právo
  sl: okoljsko pravo, okoljska zakonodaja
  sv: miljörätt, miljöbalken, miljölagstiftning
  see: environmental protection, legislation

tax law:
  bg: данъчно право, данъчно законодателство
  cs: daňové právo, daňové zákony
  da: skatteret, skattelovgivning
  de: Steuerrecht, Abgabenordnung
  el: φορολογικό δίκαιο, φορολογική νομοθεσία
  en: tax law, tax legislation, tax code
  es: derecho tributario, derecho fiscal
  et: maksuõigus, maksuseadused, maksuõigused
  fi: vero-oikeus, verolainsäädäntö, vero-oikeuden, verolainsäädännön
  fr: droit fiscal, code général des impôts
  ga: dlí cánach, reachtaíocht chánach
  hr: porezno pravo, porezni propisi
  hu: adójog, adótörvény
  it: diritto tributario, normativa fiscale
  lt: mokesčių teisė, mokesčių įstatymai
  lv: nodokļu tiesības, nodokļu likumi
  mt: liġi tat-taxxa
  nl: belastingrecht, fiscaal recht
  pl: prawo podatkowe, ordynacja podatkowa
  pt: direito fiscal, direito tributário
  ro: drept fiscal, cod fiscal, legislație fiscală
  sk: daňové právo, daňové zákony
  sl: davčno pravo, davčna zakonodaja
  sv: skatterätt, skattelagstiftning
  see: tax, law

building regulations:
  bg: строителни норми, строително право
  cs: stavební zákon, stavební předpisy
  da: bygningsreglement, byggelov, BR18, byggeregler
  de: Baurecht, Bauordnung, Bauvorschriften
  el: οικοδομικός κανονισμός, πολεοδομική νομοθεσία, ΝΟΚ, αυθαίρετα
  en: building regulations, building code, construction law
  es: normativa de edificación, código técnico de la edificación
  et: ehitusseadustik, ehitusnormid
  fi: rakentamismääräykset, rakentamislaki, rakennusmääräykset, rakennusjärjestys, rakentamislain, rakennusjärjestyksen
  fr: règles de construction, code de la construction, droit de l'urbanisme
  ga: rialacháin tógála, cód tógála
  hr: građevinski propisi, zakon o gradnji
  hu: építésügyi előírások, építési jog
  it: regolamento edilizio, normativa edilizia, norme edilizie
  lt: statybos reglamentas, statybos teisė
  lv: būvnormatīvi, būvnormatīvs, būvniecības likums
  mt: regolamenti tal-bini
  nl: bouwregelgeving, bouwbesluit, bouwvoorschriften, bouwregels
  pl: prawo budowlane, przepisy budowlane, warunki techniczne budynków
  pt: regulamento da construção, legislação da construção
  ro: reglementări în construcții, legea construcțiilor
  sk: stavebný zákon, stavebné predpisy
  sl: gradbeni predpisi, gradbeni zakon
  sv: byggregler, byggnormer, plan- och bygglagen, BBR, Boverkets byggregler, PBL
  see: building permit, construction

road traffic law:
  bg: закон за движението по пътищата, правила за движение, ЗДвП, контролни точки, правилник за движение
  cs: pravidla silničního provozu, zákon o silničním provozu, dopravní předpisy, bodový systém
  da: færdselsloven, færdselsregler, færdselsregel, trafikregler
  de: Straßenverkehrsordnung, StVO, Verkehrsrecht, Verkehrsregeln, Verkehrsregel
  el: κώδικας οδικής κυκλοφορίας, ΚΟΚ
  en: road traffic law, highway code, traffic rules
  es: código de circulación, normas de tráfico, reglamento de circulación
  et: liiklusseadus, liiklusreeglid, liikluseeskiri, liiklusseadused, liikluseeskirja
  fi: tieliikennelaki, liikennesäännöt, tieliikennelain
  fr: code de la route, règles de circulation
  ga: rialacha an bhóthair, dlí tráchta
  hr: zakon o sigurnosti prometa, prometna pravila, prometni propisi, negativni bodovi
  hu: közlekedési szabályok, KRESZ
  it: codice della strada, norme di circolazione, regole della strada, codice stradale
  lt: kelių eismo taisyklės, KET
  lv: ceļu satiksmes noteikumi, CSN
  mt: kodiċi tat-traffiku, regoli tat-traffiku
  nl: verkeersregels, wegenverkeerswet, verkeersreglement
  pl: kodeks drogowy, prawo o ruchu drogowym, przepisy ruchu drogowego, przepisy drogowe, punkty karne
  pt: código da estrada, regras de trânsito, código de trânsito
  ro: codul rutier, reguli de circulație, legea circulației
  sk: pravidlá cestnej premávky, zákon o cestnej premávke, dopravné predpisy
  sl: cestnoprometni predpisi, zakon o pravilih cestnega prometa, CPP, prometni predpisi, kazenske točke
  sv: trafikregler, trafikförordningen, trafikregel, väjningsplikt
  see: traffic offence, road safety, driving licence

patient rights:
  bg: права на пациента, информирано съгласие
  cs: práva pacientů, informovaný souhlas
  da: patientrettigheder, patientklage
  de: Patientenrechte, Patientenverfügung, Behandlungsfehler
  el: δικαιώματα ασθενών, ενημερωμένη συγκατάθεση
  en: patient rights, informed consent, medical malpractice, living will
  es: derechos del paciente, consentimiento informado, voluntades anticipadas, testamento vital
  et: patsiendi õigused, patsiendi nõusolek
  fi: potilaan oikeudet, potilasasiavastaava, hoitotahto, hoitotahdon
  fr: droits des patients, consentement éclairé, directives anticipées, secret médical
  ga: cearta othar, toiliú feasach
  hr: prava pacijenata, informirani pristanak
  hu: betegjogok, tájékoztatáson alapuló beleegyezés
  it: diritti del paziente, consenso informato, testamento biologico, biotestamento, ?DAT
  lt: paciento teisės, pacientų teisės
  lv: pacienta tiesības, pacientu tiesības
  mt: drittijiet tal-pazjent, kunsens infurmat
  nl: patiëntenrechten, geïnformeerde toestemming, wilsverklaring
  pl: prawa pacjenta, świadoma zgoda
  pt: direitos dos doentes, consentimento informado, testamento vital, direitos dos utentes, direitos dos pacientes
  ro: drepturile pacientului, consimțământ informat
  sk: práva pacienta, informovaný súhlas
  sl: pacientove pravice, pravice pacientov
  sv: patienträttigheter, patientlagen, informerat samtycke
  see: patient, consumer protection

right to repair:
  bg: право на ремонт
  cs: právo na opravu
  da: ret til reparation
  de: Recht auf Reparatur
  el: δικαίωμα επισκευής
  en: right to repair, repairability
  es: derecho a reparar, reparabilidad
  et: õigus parandamisele, parandatavus
  fi: oikeus korjaukseen, korjattavuus, korjattavuuden
  fr: droit à la réparation, indice de réparabilité
  ga: ceart chun deisiúcháin
  hr: pravo na popravak
  hu: javításhoz való jog, javíthatóság
  it: diritto alla riparazione, riparabilità
  lt: teisė į taisymą, pataisomumas
  lv: tiesības uz remontu, remontējamība
  mt: dritt għat-tiswija
  nl: recht op reparatie, repareerbaarheid
  pl: prawo do naprawy
  pt: direito à reparação, reparabilidade
  ro: dreptul la reparare
  sk: právo na opravu
  sl: pravica do popravila
  sv: rätt till reparation, reparerbarhet
  see: repair, consumer protection, circular economy

database right:
  bg: право върху база данни, извличане на текст и данни
  cs: právo pořizovatele databáze, vytěžování textů a dat
  da: databaseret, tekst- og datamining
  de: Datenbankrecht, Datenbankherstellerrecht, Text- und Data-Mining
  el: δικαίωμα βάσης δεδομένων, εξόρυξη κειμένων και δεδομένων
  en: database right, sui generis right, text and data mining exception
  es: derecho sui géneris, derecho sobre bases de datos, minería de textos y datos
  et: andmebaasi tegija õigused, teksti- ja andmekaeve
  fi: tietokantasuoja, tekstin- ja tiedonlouhinta
  fr: droit des bases de données, droit sui generis, fouille de textes et de données
  ga: ceart bunachar sonraí, mianadóireacht téacs agus sonraí
  hr: pravo proizvođača baze podataka, rudarenje teksta i podataka
  hu: adatbázisjog, szöveg- és adatbányászat
  it: diritto sulle banche dati, estrazione di testo e di dati
  lt: duomenų bazių teisės, teksto ir duomenų gavyba
  lv: datubāzes tiesības, tekstizrace un datizrace
  mt: dritt tad-databases, estrazzjoni ta' test u data
  nl: databankrecht, databankenrecht, tekst- en datamining
  pl: prawo do baz danych, eksploracja tekstów i danych
  pt: direito sobre bases de dados, prospeção de textos e dados
  ro: dreptul asupra bazelor de date, extragere de text și date
  sk: právo výrobcu databázy, vyťažovanie textov a dát
  sl: pravica izdelovalca podatkovne baze, besedilno in podatkovno rudarjenje
  sv: databasskydd, katalogskydd, text- och datautvinning
  see: copyright, data mining

image rights:
  bg: право на образ, защита на личността, клевета
  cs: právo na podobu, ochrana osobnosti
  da: ret til eget billede, personlighedsret
  de: Recht am eigenen Bild, Persönlichkeitsrecht, Bildrechte
  el: δικαίωμα στην εικόνα, δικαίωμα προσωπικότητας, συκοφαντική δυσφήμιση
  en: image rights, personality rights, defamation
  es: derecho a la propia imagen, derecho al honor, difamación
  et: õigus oma kujutisele, laim
  fi: oikeus omaan kuvaan, kunnianloukkaus, kunnianloukkauksen
  fr: droit à l'image, diffamation
  ga: cearta íomhá, clúmhilleadh
  hr: pravo na vlastitu sliku, kleveta
  hu: képmáshoz való jog, személyiségi jog, rágalmazás
  it: diritto all'immagine, diffamazione
  lt: teisė į atvaizdą, šmeižtas
  lv: tiesības uz savu attēlu, neslavas celšana
  mt: dritt għall-immaġni, malafama
  nl: portretrecht, beeldrechten, smaad
  pl: prawo do wizerunku, ochrona dóbr osobistych, zniesławienie
  pt: direito à imagem, difamação
  ro: dreptul la imagine, defăimare
  sk: právo na podobu, ochrana osobnosti, ohováranie
  sl: pravica do lastne podobe, obrekovanje
  sv: rätten till egen bild, förtal
  see: copyright, privacy

legal notice:
  bg: правна информация за сайта, отказ от отговорност
  cs: tiráž, právní upozornění, vyloučení odpovědnosti, impressum
  da: ansvarsfraskrivelse, juridisk meddelelse
  de: Impressum, Haftungsausschluss, rechtlicher Hinweis
  el: νομική ανακοίνωση, αποποίηση ευθύνης
  en: legal notice, disclaimer, ?imprint
  es: aviso legal, exención de responsabilidad
  et: õigusteade, vastutusest loobumine, õigusteated
  fi: vastuuvapauslauseke, oikeudellinen huomautus
  fr: mentions légales, clause de non-responsabilité, mentions obligatoires
  ga: fógra dlí, séanadh
  hr: pravna napomena, odricanje od odgovornosti, impresum, impressum
  hu: jogi nyilatkozat, impresszum, felelősségkizárás, impresszumok
  it: note legali, avviso legale, esclusione di responsabilità
  lt: teisinis pranešimas, atsakomybės apribojimas
  lv: juridisks paziņojums, atruna
  mt: avviż legali, ċaħda ta' responsabbiltà
  nl: juridische kennisgeving, disclaimer, colofon
  pl: nota prawna, zastrzeżenia prawne, wyłączenie odpowiedzialności, impressum
  pt: aviso legal, declaração de exoneração de responsabilidade
  ro: aviz juridic, declinarea responsabilității
  sk: právne upozornenie, tiráž, vylúčenie zodpovednosti, impressum
  sl: pravno obvestilo, izjava o omejitvi odgovornosti, kolofon, impressum
  sv: rättsligt meddelande, ansvarsfriskrivning
  see: liability, terms of use

regulatory sandbox:
  bg: регулаторен пясъчник, регулаторна лаборатория
  cs: regulační sandbox, regulační pískoviště
  da: regulatorisk sandkasse
  de: Reallabor, regulatorische Sandbox, Experimentierklausel
  el: ρυθμιστικό δοκιμαστήριο
  en: regulatory sandbox, AI sandbox, experimentation clause
  es: espacio controlado de pruebas, sandbox regulatorio
  et: regulatiivliivakast
  fi: sääntelyn testiympäristö, sääntelyhiekkalaatikko
  fr: bac à sable réglementaire, expérimentation réglementaire, expérimentation encadrée
  ga: bosca gainimh rialála
  hr: regulatorni pješčanik, regulatorno izolirano okruženje
  hu: szabályozói tesztkörnyezet, szabályozói homokozó
  it: spazio di sperimentazione normativa, sandbox normativa
  lt: bandomoji reglamentavimo aplinka, reguliavimo smėliadėžė
  lv: regulatīvā smilškaste
  mt: ambjent ta' esperimentazzjoni regolatorja, sandbox regolatorja
  nl: testomgeving voor regelgeving, regelluwe zone
  pl: piaskownica regulacyjna
  pt: ambiente de testagem da regulamentação, sandbox regulatória
  ro: spațiu de testare în materie de reglementare, sandbox de reglementare
  sk: regulačné experimentálne prostredie, regulačný sandbox
  sl: regulativni peskovnik
  sv: regulatorisk sandlåda, regulatorisk testmiljö
  see: AI regulation, innovation

data ethics:
  bg: етика на данните, цифрова етика
  cs: datová etika, digitální etika
  da: digital etik, etisk databrug
  de: Datenethik, digitale Ethik
  el: ηθική δεδομένων, ψηφιακή ηθική
  en: data ethics, digital ethics, ethics committee
  es: ética de los datos, ética digital
  et: digieetika
  fi: dataetiikka, digitaalinen etiikka
  fr: éthique des données, éthique numérique
  ga: eitic dhigiteach
  hr: etika podataka, digitalna etika
  hu: digitális etika
  it: etica digitale
  lt: skaitmeninė etika
  lv: digitālā ētika
  mt: etika diġitali
  nl: data-ethiek, digitale ethiek
  pl: etyka cyfrowa
  pt: ética digital
  ro: etică digitală
  sk: dátová etika, digitálna etika
  sl: podatkovna etika, digitalna etika
  sv: digital etik
  see: trustworthy AI, data protection

telecommunications law:
  bg: закон за електронните съобщения, медийно право
  cs: zákon o elektronických komunikacích, mediální právo
  da: telelovgivning, medieret, ePrivacy
  de: Telekommunikationsrecht, Medienrecht, IT-Recht, TDDDG
  el: δίκαιο τηλεπικοινωνιών, δίκαιο των μέσων
  en: telecommunications law, media law, IT law, ePrivacy
  es: derecho de las telecomunicaciones, ley de medios, LSSI
  et: elektroonilise side seadus, meediaõigus, meediaõigused
  fi: viestintäoikeus, sähköisen viestinnän laki, viestintäoikeuden
  fr: droit des télécommunications, droit du numérique, ePrivacy
  ga: dlí teileachumarsáide, dlí na meán
  hr: zakon o elektroničkim komunikacijama, medijsko pravo
  hu: hírközlési jog, médiajog
  it: diritto delle comunicazioni, diritto dei media, diritto informatico
  lt: elektroninių ryšių įstatymas, žiniasklaidos teisė
  lv: elektronisko sakaru likums, mediju tiesības
  mt: liġi tat-telekomunikazzjoni, liġi tal-midja
  nl: telecommunicatierecht, mediarecht, ICT-recht
  pl: prawo telekomunikacyjne, prawo komunikacji elektronicznej, prawo mediów
  pt: direito das telecomunicações, direito da comunicação social
  ro: dreptul telecomunicațiilor, dreptul mass-media
  sk: telekomunikačné právo, mediálne právo
  sl: zakon o elektronskih komunikacijah, medijsko pravo
  sv: telekommunikationsrätt, medierätt, it-rätt
  see: telecom regulator, law

subprocessor:
  bg: подизпълнител по обработване на данни
  cs: další zpracovatel, dílčí zpracovatel
  da: underdatabehandler
  de: Unterauftragsverarbeiter, Unterauftragnehmerliste
  el: υποεκτελών την επεξεργασία
  en: subprocessor, sub-processor, subprocessor list
  es: subencargado, subencargado del tratamiento
  et: alltöötleja, teine volitatud töötleja
  fi: alikäsittelijä, toinen henkilötietojen käsittelijä
  fr: sous-traitant ultérieur, sous-traitants ultérieurs
  ga: fophróiseálaí
  hr: podizvršitelj obrade, podizvršitelj
  hu: további adatfeldolgozó, al-adatfeldolgozó
  it: sub-responsabile del trattamento, sub-responsabile
  lt: pagalbinis duomenų tvarkytojas, subtvarkytojas
  lv: apakšapstrādātājs, cits apstrādātājs
  mt: subproċessur
  nl: subverwerker
  pl: podprocesor, podmiot podprzetwarzający
  pt: subcontratante ulterior, subprocessador
  ro: subîmputernicit, subprocesator
  sk: ďalší sprostredkovateľ, subsprostredkovateľ
  sl: podobdelovalec, podobdelovalca
  sv: underbiträde, underpersonuppgiftsbiträde
  see: data processing agreement, supplier

open source licence:
  bg: лиценз за отворен код, GPL, EUPL
  cs: licence open source, GPL, EUPL
  da: open source-licens, GPL, EUPL
  de: Open-Source-Lizenz, GPL, EUPL, Copyleft
  el: άδεια ανοικτού κώδικα, GPL, EUPL
  en: open source licence, open source license, GPL, EUPL
  es: licencia de código abierto, licencia de software libre, GPL, EUPL
  et: avatud lähtekoodi litsents, GPL, EUPL
  fi: avoimen lähdekoodin lisenssi, GPL, EUPL
  fr: licence open source, licence logicielle libre, ?GPL, EUPL
  ga: ceadúnas foinse oscailte, GPL, EUPL
  hr: licencija otvorenog koda, GPL, EUPL
  hu: nyílt forráskódú licenc, GPL, EUPL
  it: licenza open source, ?GPL, EUPL
  lt: atvirojo kodo licencija, GPL, EUPL
  lv: atvērtā koda licence, GPL, EUPL
  mt: liċenzja ta' sors miftuħ, GPL, EUPL
  nl: opensourcelicentie, GPL, EUPL
  pl: licencja open source, licencja otwartego oprogramowania, GPL, EUPL
  pt: licença de código aberto, ?GPL, EUPL
  ro: licență open source, ?GPL, EUPL
  sk: licencia open source, GPL, EUPL
  sl: odprtokodna licenca, GPL, EUPL
  sv: öppen källkodslicens, GPL, EUPL
  see: open source software, software licence, open licence

open data law:
  bg: директива за отворените данни, повторно използване на обществена информация
  cs: směrnice o otevřených datech, zákon o svobodném přístupu k informacím
  da: Open Data-direktivet, PSI-loven
  de: Open-Data-Gesetz, Open-Data-Richtlinie, Datennutzungsgesetz, PSI-Richtlinie
  el: οδηγία για τα ανοικτά δεδομένα, νόμος ανοικτών δεδομένων
  en: open data law, Open Data Directive, PSI directive
  es: ley de datos abiertos, directiva de datos abiertos, ley de reutilización
  et: avaandmete direktiiv, avaliku teabe seadus
  fi: avoimen datan direktiivi, julkisuuslaki, julkisuuslain
  fr: loi pour une République numérique, directive open data, directive PSI
  ga: treoir maidir le sonraí oscailte
  hr: direktiva o otvorenim podacima, zakon o pravu na pristup informacijama
  hu: nyílt adatokról szóló irányelv, közadat-újrahasznosítási törvény
  it: direttiva sui dati aperti, direttiva PSI
  lt: atvirųjų duomenų direktyva, teisės gauti informaciją įstatymas
  lv: atvērto datu direktīva, informācijas atklātības likums
  mt: direttiva dwar id-data miftuħa
  nl: opendatarichtlijn, Wet hergebruik overheidsinformatie
  pl: dyrektywa o otwartych danych, ustawa o otwartych danych
  pt: diretiva dados abertos, lei dos dados abertos
  ro: directiva privind datele deschise, legea datelor deschise
  sk: smernica o otvorených dátach, infozákon
  sl: direktiva o odprtih podatkih, zakon o dostopu do informacij javnega značaja
  sv: öppna data-lagen, öppna data-direktivet
  see: open data, data reuse, transparency

accessibility law:
  bg: Европейски акт за достъпност, закон за достъпността
  cs: evropský akt přístupnosti, zákon o přístupnosti
  da: tilgængelighedsloven, tilgængelighedsdirektivet
  de: Barrierefreiheitsstärkungsgesetz, BFSG, European Accessibility Act
  el: ευρωπαϊκή πράξη για την προσβασιμότητα
  en: accessibility law, European Accessibility Act, EAA
  es: Ley Europea de Accesibilidad, ley de accesibilidad
  et: ligipääsetavuse direktiiv, toodete ja teenuste ligipääsetavuse seadus
  fi: esteettömyysdirektiivi, saavutettavuusvaatimukset
  fr: acte européen d'accessibilité, loi handicap
  ga: an Gníomh Eorpach um Inrochtaineacht
  hr: Europski akt o pristupačnosti
  hu: európai akadálymentesítési jogszabály
  it: atto europeo sull'accessibilità, legge Stanca
  lt: Europos prieinamumo aktas
  lv: Eiropas piekļūstamības akts
  mt: Att Ewropew dwar l-Aċċessibbiltà
  nl: Europese toegankelijkheidswet, toegankelijkheidsrichtlijn
  pl: Europejski Akt o Dostępności, ustawa o dostępności
  pt: Ato Europeu da Acessibilidade
  ro: Actul european privind accesibilitatea
  sk: európsky akt o prístupnosti
  sl: Evropski akt o dostopnosti
  sv: tillgänglighetsdirektivet, tillgänglighetslagen
  see: digital accessibility, accessibility

public demonstration:
  bg: демонстрация, протест, митинг, шествие
  cs: demonstrace, protest, shromáždění, demonstrace v Praze, demonstrant
  da: demonstration, protest, demonstrere
  de: Demonstration, ?Versammlung, Kundgebung, Protest, demonstrieren, ?Demos
  el: διαδήλωση, διαμαρτυρία, συγκέντρωση διαμαρτυρίας, πορεία, διαμαρτυρίες
  en: public demonstration, protest, public assembly, freedom of assembly, ?demonstration, ?rally
  es: manifestación, protesta, concentración pública, manifestaciones, ?concentraciones
  et: meeleavaldus, protest, meeleavaldused, miiting, protesti
  fi: mielenosoitus, protesti, mielenosoitukset, marssi, osoittaa mieltä
  fr: manifestation de rue, manifestation revendicative, ?contestation, manif, cortège
  ga: agóid, léirsiú, agóidí, mórshiúl, léirsithe
  hr: prosvjed, javno okupljanje, prosvjedovati, demonstracije
  hu: tüntetés, gyülekezési jog, tüntetni, tiltakozás, felvonulás
  it: corteo di protesta, protesta, libertà di riunione, manifestazione di protesta, cortei
  lt: protestas, mitingas, demonstracija
  lv: protests, piketi, demonstrācija
  mt: protesta, dimostrazzjoni pubblika
  nl: demonstratie, betoging, protest, protesteren, demonstreren, manifestatie
  pl: zgromadzenie publiczne, manifestacja, protest, demonstracja, ?marsz, zgromadzenia
  pt: protesto, liberdade de reunião, manifestação, manifestações
  ro: protest, miting, manifestație, mitinguri, protestatari, manifestații
  sk: protest, demonštrácia, verejné zhromaždenie, demonštrant, demonštrácií
  sl: protest, javni shod, demonstracije, shod
  sv: demonstration, protest, allmän sammankomst, demonstrera, protestera
  see: public safety, fundamental rights

European Court of Justice:
  bg: Съд на Европейския съюз, Европейски съд по правата на човека, СЕС, ЕСПЧ, Конституционен съд
  cs: Soudní dvůr EU, Evropský soud pro lidská práva, ústavní soud, ESLP, nejvyšší soud
  da: EU-Domstolen, Menneskerettighedsdomstolen, højesteret
  de: Europäischer Gerichtshof, EuGH, Bundesverfassungsgericht, Bundesgerichtshof
  el: Δικαστήριο της ΕΕ, Άρειος Πάγος
  en: European Court of Justice, CJEU, supreme court, constitutional court
  es: Tribunal de Justicia de la UE, TJUE, Tribunal Supremo, Tribunal Constitucional
  et: Euroopa Kohus, Riigikohus
  fi: EU-tuomioistuin, korkein oikeus, EU-tuomioistuimen
  fr: Cour de justice de l'UE, CJUE, Cour de cassation, Conseil constitutionnel
  ga: Cúirt Bhreithiúnais an Aontais, an Chúirt Uachtarach
  hr: Sud Europske unije, Ustavni sud, Vrhovni sud
  hu: Európai Bíróság, Kúria, Alkotmánybíróság
  it: Corte di giustizia UE, Corte costituzionale, Corte di cassazione
  lt: Europos Sąjungos Teisingumo Teismas, Konstitucinis Teismas
  lv: Eiropas Savienības Tiesa, Satversmes tiesa, Augstākā tiesa
  mt: Qorti tal-Ġustizzja tal-UE, Qorti Kostituzzjonali
  nl: Europees Hof van Justitie, Hoge Raad, Grondwettelijk Hof
  pl: Trybunał Sprawiedliwości UE, Trybunał Konstytucyjny, Sąd Najwyższy, TSUE, TK, Trybunał
  pt: Tribunal de Justiça da UE, Supremo Tribunal, Tribunal Constitucional
  ro: Curtea de Justiție a UE, Curtea Constituțională
  sk: Súdny dvor EÚ, Ústavný súd, Najvyšší súd, ESĽP
  sl: Sodišče EU, Ustavno sodišče, Vrhovno sodišče
  sv: EU-domstolen, Högsta domstolen
  see: court, EU law

employee data protection:
  bg: защита на данните на служителите, наблюдение на служителите
  cs: ochrana údajů zaměstnanců, sledování zaměstnanců
  da: overvågning af medarbejdere, medarbejderdata
  de: Beschäftigtendatenschutz, Mitarbeiterdatenschutz, Mitarbeiterüberwachung
  el: προστασία δεδομένων εργαζομένων
  en: employee data protection, employee monitoring, workplace privacy
  es: protección de datos de los empleados, vigilancia laboral
  et: töötajate andmete kaitse, töötajate jälgimine, töötajate jälgimise
  fi: työelämän tietosuoja, työntekijöiden valvonta
  fr: protection des données des salariés, surveillance des salariés
  ga: cosaint sonraí fostaithe
  hr: zaštita podataka zaposlenika
  hu: munkavállalói adatvédelem
  it: protezione dei dati dei lavoratori, controllo a distanza dei lavoratori
  lt: darbuotojų duomenų apsauga
  lv: darbinieku datu aizsardzība
  mt: protezzjoni tad-data tal-impjegati
  nl: privacy op de werkvloer, personeelsvolgsysteem
  pl: ochrona danych pracowników, monitoring pracowników
  pt: proteção de dados dos trabalhadores
  ro: protecția datelor angajaților
  sk: ochrana údajov zamestnancov
  sl: varstvo podatkov zaposlenih
  sv: dataskydd i arbetslivet, övervakning av anställda
  see: data protection, labour law

data protection fine:
  bg: санкция за нарушение на защитата на данните
  cs: pokuta za porušení GDPR
  da: GDPR-bøde
  de: DSGVO-Bußgeld, Datenschutzverstoß
  el: πρόστιμο για παραβίαση δεδομένων, πρόστιμο GDPR
  en: data protection fine, GDPR fine, privacy violation
  es: sanción de protección de datos, multa por RGPD
  et: andmekaitsetrahv
  fi: tietosuojasakko, seuraamusmaksu tietosuojasta
  fr: sanction CNIL, amende RGPD
  ga: fíneáil chosanta sonraí
  hr: kazna za kršenje GDPR-a
  hu: adatvédelmi bírság
  it: sanzione privacy, multa GDPR
  lt: BDAR bauda
  lv: datu aizsardzības sods
  mt: multa tal-GDPR
  nl: AVG-boete, privacyboete
  pl: kara RODO, naruszenie RODO
  pt: coima RGPD
  ro: amendă GDPR
  sk: pokuta GDPR
  sl: globa GDPR
  sv: GDPR-böter, GDPR-sanktionsavgift
  see: GDPR, data breach, punishment

copy protection:
  bg: защита срещу копиране, воден знак
  cs: ochrana proti kopírování, vodoznak
  da: kopibeskyttelse, vandmærke
  de: Kopierschutz, digitale Rechteverwaltung, Wasserzeichen, DRM, DRM-Schutz
  el: προστασία από αντιγραφή, υδατογράφημα
  en: copy protection, digital rights management, DRM, watermark
  es: protección anticopia, gestión de derechos digitales, marca de agua
  et: kopeerimiskaitse, vesimärk, vesimärgi
  fi: kopiosuojaus, vesileima, kopiosuojauksen
  fr: protection contre la copie, gestion des droits numériques, filigrane
  ga: cosaint ar chóipeáil, comhartha uisce
  hr: zaštita od kopiranja, vodeni žig
  hu: másolásvédelem, vízjel, másolásvédelmi
  it: protezione dalla copia, gestione dei diritti digitali, filigrana
  lt: apsauga nuo kopijavimo, vandenženklis
  lv: aizsardzība pret kopēšanu, ūdenszīme
  mt: protezzjoni kontra l-ikkupjar, watermark
  nl: kopieerbeveiliging, watermerk, rechtenbeheer
  pl: ochrona przed kopiowaniem, znak wodny
  pt: proteção contra cópia, gestão de direitos digitais, marca de água
  ro: protecție la copiere, filigran
  sk: ochrana proti kopírovaniu, vodoznak
  sl: zaščita pred kopiranjem, vodni žig
  sv: kopieringsskydd, vattenstämpel
  see: copyright, counterfeit

works council:
  bg: работнически съвет, представители на работниците
  cs: podniková rada, rada zaměstnanců
  da: samarbejdsudvalg, tillidsrepræsentant
  de: Personalrat, Mitbestimmung
  el: συμβούλιο εργαζομένων
  en: works council, employee representation, staff committee
  es: comité de empresa, representantes de los trabajadores, delegado sindical, elecciones sindicales
  et: töönõukogu, töötajate usaldusisik
  fi: yhteistoiminta, luottamusmies, yritysneuvosto, luottamusmiehen
  fr: comité social et économique, comité d'entreprise, représentants du personnel, CSE, délégué du personnel, élections professionnelles
  ga: comhairle oibreacha, ionadaíocht fostaithe
  hr: radničko vijeće
  hu: üzemi tanács
  it: consiglio aziendale, rappresentanza sindacale unitaria, RSU, RSU aziendale, rappresentante dei lavoratori, RLS
  lt: darbo taryba
  lv: darbinieku pārstāvji, uzņēmuma padome
  mt: kunsill tax-xogħlijiet
  nl: ondernemingsraad, medezeggenschap
  pl: rada pracowników, rada zakładowa
  pt: comissão de trabalhadores, comissões de trabalhadores, delegado sindical
  ro: reprezentanții salariaților, comitet de întreprindere
  sk: zamestnanecká rada
  sl: svet delavcev
  sv: företagsråd, medbestämmande
  see: labour law, trade union
