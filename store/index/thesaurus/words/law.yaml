# Law: data protection, contracts, intellectual property, courts, legislation, rights, obligations.

data protection:
  bg: защита на данните, защита на личните данни
  cs: ochrana osobních údajů, ochrana údajů, ochrana dat, ochrana osobních dat
  da: databeskyttelse, beskyttelse af personoplysninger, beskytte data
  de: Datenschutz, Datenschutzrecht, datenschutzkonform
  el: προστασία δεδομένων, προστασία προσωπικών δεδομένων
  en: data protection, data privacy, protect data, data protection law
  es: protección de datos, protección de datos personales, proteger datos
  et: andmekaitse, isikuandmete kaitse
  fi: tietosuoja, suojata tietoja
  fr: protection des données, protection des données personnelles, protéger ses données, vie privée données
  ga: cosaint sonraí, cosaint sonraí pearsanta
  hr: zaštita podataka, zaštita osobnih podataka, zaštita privatnih podataka
  hu: adatvédelem, személyes adatok védelme, adatvédelmi
  it: protezione dei dati, protezione dei dati personali, tutela dei dati
  lt: duomenų apsauga, asmens duomenų apsauga
  lv: datu aizsardzība, personas datu aizsardzība
  mt: protezzjoni tad-data, protezzjoni tad-data personali
  nl: gegevensbescherming, bescherming van persoonsgegevens, privacybescherming, gegevens beschermen
  pl: ochrona danych, ochrona danych osobowych, ochrona prywatności danych
  pt: proteção de dados, proteção de dados pessoais, proteger dados
  ro: protecția datelor, protecția datelor cu caracter personal, protecția datelor personale
  sk: ochrana údajov, ochrana osobných údajov, ochrana dát, ochrana osobných dát
  sl: varstvo podatkov, varstvo osebnih podatkov, varovanje podatkov, varstvo zasebnih podatkov
  sv: dataskydd, skydd av personuppgifter, skydda personuppgifter
  see: GDPR, personal data, privacy, privacy policy, data security
  see da: databeskyttelsesloven
  see es: LOPD, LOPDGDD
  see et: isikuandmete töötlemine, isikuandmete töötlemise
  see fi: tietosuojalaki, tietosuojalain
  see nl: privacywet
  see pt: LGPD
  see sv: dataskyddslagen

privacy policy:
  bg: политика за поверителност
  cs: zásady ochrany osobních údajů
  da: privatlivspolitik
  de: Datenschutzerklärung, Datenschutzhinweise
  el: πολιτική απορρήτου
  en: privacy policy, privacy notice
  es: política de privacidad
  et: privaatsuspoliitika
  fi: tietosuojaseloste
  fr: politique de confidentialité
  ga: beartas príobháideachais
  hr: pravila privatnosti
  hu: adatvédelmi tájékoztató
  it: informativa sulla privacy
  lt: privatumo politika
  lv: privātuma politika
  mt: politika tal-privatezza
  nl: privacyverklaring
  pl: polityka prywatności
  pt: política de privacidade
  ro: politică de confidențialitate
  sk: zásady ochrany osobných údajov
  sl: politika zasebnosti
  sv: integritetspolicy
  see: data protection, privacy

GDPR:
  bg: ОРЗД, Общ регламент относно защитата на данните, GDPR, GDPR съответствие
  cs: GDPR, obecné nařízení o ochraně osobních údajů, soulad s GDPR
  da: GDPR, databeskyttelsesforordningen, persondataforordningen, GDPR-sikker
  de: DSGVO, Datenschutz-Grundverordnung, GDPR, DSGVO-konform, DS-GVO
  el: ΓΚΠΔ, Γενικός Κανονισμός για την Προστασία Δεδομένων, GDPR, κανονισμός GDPR
  en: GDPR, General Data Protection Regulation, GDPR compliance, GDPR compliant
  es: RGPD, Reglamento General de Protección de Datos, GDPR, cumplir RGPD, adaptación RGPD, reglamento europeo de datos
  et: isikuandmete kaitse üldmäärus, GDPR, IKÜM, andmekaitse määrus, andmekaitse määrused
  fi: yleinen tietosuoja-asetus, tietosuoja-asetus, GDPR, GDPR-yhteensopiva, tietosuoja-asetuksen
  fr: RGPD, Règlement général sur la protection des données, GDPR, conforme RGPD, conformité RGPD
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
  broader: data protection
  see bg: регламент за данните
  see da: persondatalov
  see fr: loi informatique et libertés

personal data:
  bg: лични данни
  cs: osobní údaje, osobní data
  da: personoplysninger, persondata, private oplysninger
  de: personenbezogene Daten, persönliche Daten, Personendaten, private Daten, meine Daten
  el: προσωπικά δεδομένα, δεδομένα προσωπικού χαρακτήρα
  en: personal data, personal information, PII
  es: datos personales, datos de carácter personal, datos privados
  et: isikuandmed
  fi: henkilötiedot, henkilötieto, omat tiedot
  fr: données personnelles, données à caractère personnel, données perso, DCP
  ga: sonraí pearsanta
  hr: osobni podaci, osobni podatak
  hu: személyes adat, személyes adatok
  it: dati personali, dati privati
  lt: asmens duomenys, asmeniniai duomenys
  lv: personas dati
  mt: data personali
  nl: persoonsgegevens, persoonlijke gegevens, persoonsdata, privégegevens
  pl: dane osobowe, dane osobowe klientów
  pt: dados pessoais, dado pessoal, dados privados
  ro: date cu caracter personal, date personale, datele mele personale
  sk: osobné údaje
  sl: osebni podatki, osebni podatek
  sv: personuppgifter, persondata, privata uppgifter
  see: data protection, anonymisation, GDPR, sensitive data
  see el: στοιχεία ταυτότητας προσώπου
  see lt: asmens duomenų tvarkymas
  see lv: personas datu apstrāde

privacy:
  bg: неприкосновеност на личния живот, поверителност на личния живот, лично пространство
  cs: soukromí, ochrana soukromí
  da: privatliv, privatlivets fred, ?privat, privacy
  de: Privatsphäre, informationelle Selbstbestimmung, ?privat, Privacy
  el: ιδιωτικότητα, ιδιωτική ζωή, απόρρητο, προστασία ιδιωτικότητας
  en: privacy, private life, ?private, right to privacy
  es: privacidad, vida privada, intimidad, ?privado
  et: privaatsus, eraelu puutumatus, privaatne, eraelu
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
  pt: privacidade, vida privada, ?privado
  ro: confidențialitatea vieții private, viață privată, intimitate, ?privat
  sk: súkromie, ochrana súkromia, súkromný
  sl: zasebnost, zasebnost podatkov, zaseben, varovanje zasebnosti
  sv: personlig integritet, privatliv, integritetsskydd, integritet, ?privat
  see: data protection, fundamental rights, privacy policy
  see el: απορρήτου πολιτική
  see pt: íntimo

anonymisation:
  bg: анонимизиране, анонимни данни, анонимизация
  cs: anonymizace, anonymizovaná data, anonymizovat
  da: anonymisering, anonymiserede data, anonymisere, anonym
  de: Anonymisierung, anonymisierte Daten, anonymisieren, anonym
  el: ανωνυμοποίηση, ανώνυμα δεδομένα, ανωνυμοποιημένα δεδομένα
  en: anonymisation, anonymization, anonymised data, anonymous data
  es: anonimización, datos anónimos, anonimizar, datos anonimizados
  et: anonüümimine, anonüümitud andmed, anonüümimise
  fi: anonymisointi, anonymisoitu data, anonyymi, anonymisoida, tunnisteiden poisto, anonymisoinnin
  fr: anonymisation, données anonymisées, données anonymes
  ga: anaithnidiú, sonraí anaithnidithe, anaithnidithe
  hr: anonimizacija, anonimni podaci, anonimizirati
  hu: anonimizálás, anonim adatok, anonimizálni, anonim, névtelenítés
  it: anonimizzazione, dati anonimi, dati anonimizzati
  lt: nuasmeninimas, anonimizavimas
  lv: anonimizācija, anonimizēti dati
  mt: anonimizzazzjoni, data anonima
  nl: anonimisering, geanonimiseerde gegevens, anoniem
  pl: anonimizacja, dane zanonimizowane, anonimizować, anonimizacja danych
  pt: anonimização, dados anónimos, anonimizar, dados anonimizados
  ro: anonimizare, date anonime, anonimizarea datelor
  sk: anonymizácia, anonymizované údaje, anonymizovať
  sl: anonimizacija, anonimizirani podatki, anonimizirati
  sv: anonymisering, avidentifiering, anonymisera, anonym, maska uppgifter
  see: personal data, data protection, synthetic data, pseudonymisation
  see de: schwärzen
  see nl: onleesbaar maken

pseudonymisation:
  bg: псевдонимизация
  cs: pseudonymizace, pseudonymizovaná data
  da: pseudonymisering, pseudonymisere
  de: Pseudonymisierung, pseudonymisieren
  el: ψευδωνυμοποίηση
  en: pseudonymisation, pseudonymous
  es: seudonimización, seudónimos
  et: pseudonüümimine, pseudonüümimise
  fi: pseudonymisointi
  fr: pseudonymisation
  ga: bréagainmniú, bréagainmnithe
  hr: pseudonimizacija
  hu: álnevesítés
  it: pseudonimizzazione, pseudonimi
  lt: pseudonimizavimas
  lv: pseidonimizācija
  mt: psewdonimizzazzjoni
  nl: pseudonimisering
  pl: pseudonimizacja, pseudonimizować
  pt: pseudonimização
  ro: pseudonimizare
  sk: pseudonymizácia
  sl: psevdonimizacija
  sv: pseudonymisering, pseudonymisera
  see: anonymisation

consent:
  bg: съгласие, съгласия
  cs: souhlas, souhlas se zpracováním
  da: samtykke, samtykkeerklæring, accept
  de: Einwilligung, Einverständnis, ?Zustimmung, Einwilligungserklärung
  el: συγκατάθεση, συναίνεση
  en: consent, opt-in
  es: consentimiento, opt-in
  et: nõusolek, nõustumine, nõustumise
  fi: suostumus, suostumukset, hyväksyntä
  fr: consentement, opt-in
  ga: toiliú, toilithe
  hr: privola, suglasnost, pristanak
  hu: hozzájárulás, beleegyezés, beleegyező nyilatkozat, hozzájárulni
  it: consenso, opt-in
  lt: sutikimas
  lv: piekrišana
  mt: kunsens
  nl: toestemming, instemming, ?akkoord
  pl: zgoda
  pt: consentimento, opt-in
  ro: consimțământ, opt-in
  sk: súhlas, súhlas so spracovaním
  sl: soglasje, privolitev, privolitve, soglasij
  sv: samtycke, godkännande, medgivande
  see: data protection, cookie, consent management

consent management:
  bg: управление на съгласието
  cs: správa souhlasů
  da: samtykkestyring
  de: Einwilligungsverwaltung
  el: διαχείριση συγκατάθεσης
  en: consent management
  es: gestión del consentimiento
  et: nõusolekuteenus, nõusolekuteenused
  fi: suostumusten hallinta
  fr: gestion du consentement, CMP
  ga: bainistíocht toilithe
  hr: upravljanje privolama
  hu: hozzájáruláskezelés
  it: gestione del consenso
  lt: sutikimų valdymas
  lv: piekrišanas pārvaldība
  mt: ġestjoni tal-kunsens
  nl: toestemmingsbeheer
  pl: zarządzanie zgodami
  pt: gestão do consentimento
  ro: gestionarea consimțământului
  sk: správa súhlasov
  sl: upravljanje soglasij
  sv: samtyckeshantering
  see: consent

cookie:
  bg: бисквитки, бисквитка, cookies
  cs: soubory cookie, cookies
  da: cookies, cookie
  de: Cookie, Cookies
  el: cookies, cookie
  en: cookie, cookies
  es: cookies, cookie
  et: küpsised, küpsis, cookies
  fi: evästeet, eväste, cookie, cookies
  fr: cookies, témoin de connexion
  ga: fianáin, fianán, cookies
  hr: kolačići, kolačić, cookie, cookies
  hu: süti, sütik, cookie, sütikezelés, cookie-k
  it: cookie, cookies
  lt: slapukai, slapukas, cookies
  lv: sīkdatnes, sīkdatne, cookies
  mt: cookies, cookie
  nl: cookies, cookie
  pl: pliki cookie, ciasteczka, cookies, cookie
  pt: cookies, testemunhos de conexão, cookie
  ro: cookie-uri, module cookie, cookie, cookies
  sk: súbory cookie, cookies
  sl: piškotki, piškotek, cookie
  sv: ?kakor, cookies, webbkakor
  see: consent, cookie banner, online tracking, privacy, web analytics
  see bg: политика за бисквитки
  see el: πολιτική cookies
  see es: política de cookies
  see nl: volgcookies

cookie banner:
  bg: банер за бисквитки
  cs: cookie lišta
  da: cookiebanner
  de: Cookie-Banner, Cookie-Hinweis
  el: banner cookies
  en: cookie banner
  es: aviso de cookies, banner de cookies
  et: küpsiste teavitus
  fi: evästebanneri
  fr: bandeau cookies, bannière cookies
  ga: meirge fianán
  hr: obavijest o kolačićima
  hu: süti banner
  it: banner dei cookie, cookie banner
  lt: slapukų juosta
  lv: sīkdatņu paziņojums
  mt: banner tal-cookies
  nl: cookiemelding, cookiebanner
  pl: baner cookie
  pt: aviso de cookies, banner de cookies
  ro: banner cookie
  sk: cookie lišta
  sl: obvestilo o piškotkih
  sv: cookiebanner
  see: cookie, online tracking

online tracking:
  bg: проследяване
  cs: sledování na internetu
  da: sporing, tracking
  de: Tracking, Tracker
  el: διαδικτυακή ιχνηλάτηση
  en: tracking, online tracking
  es: rastreadores
  et: veebijälgimine
  fi: seuranta verkossa
  fr: traceurs
  ga: rianú ar líne
  hr: praćenje na internetu
  hu: online nyomkövetés
  it: ?tracciamento, tracker
  lt: sekimas internete
  lv: izsekošana tiešsaistē
  mt: traċċar onlajn
  nl: tracking
  pl: śledzenie w internecie
  pt: rastreadores
  ro: urmărire online
  sk: sledovanie na internete
  sl: spletno sledenje
  sv: spårning
  see: cookie, cookie banner

data processing agreement:
  bg: договор за обработка на лични данни
  cs: zpracovatelská smlouva, DPA
  da: databehandleraftale
  de: Auftragsverarbeitung, Auftragsverarbeitungsvertrag, AVV, AV-Vertrag, ADV
  el: σύμβαση επεξεργασίας δεδομένων
  en: data processing agreement, DPA, processor agreement
  es: contrato de encargo de tratamiento
  et: andmetöötlusleping
  fi: tietojenkäsittelysopimus, käsittelysopimus, DPA, tietojenkäsittelysopimuksen, käsittelysopimuksen
  fr: accord de sous-traitance des données, contrat de traitement des données
  ga: comhaontú próiseála sonraí
  hr: ugovor o obradi podataka
  hu: adatfeldolgozói szerződés
  it: accordo sul trattamento dei dati
  lt: duomenų tvarkymo sutartis
  lv: datu apstrādes līgums
  mt: ftehim dwar l-ipproċessar tad-data
  nl: verwerkersovereenkomst, bewerkersovereenkomst
  pl: umowa powierzenia przetwarzania danych, umowa powierzenia, powierzenie danych
  pt: acordo de tratamento de dados
  ro: acord de prelucrare a datelor
  sk: zmluva o spracúvaní údajov
  sl: pogodba o obdelavi podatkov
  sv: personuppgiftsbiträdesavtal, PUB-avtal, biträdesavtal
  see: GDPR, data controller, contract, data processor, subprocessor
  broader: contract

data processor:
  bg: обработващ лични данни
  cs: zpracovatel osobních údajů, zpracovatel
  da: databehandler
  de: Auftragsverarbeiter
  el: εκτελών την επεξεργασία
  en: data processor
  es: encargado del tratamiento
  et: volitatud töötleja
  fi: henkilötietojen käsittelijä
  fr: sous-traitant RGPD
  ga: próiseálaí sonraí
  hr: izvršitelj obrade
  hu: adatfeldolgozó
  it: responsabile del trattamento
  lt: duomenų tvarkytojas
  lv: datu apstrādātājs
  mt: proċessur tad-data
  nl: ?verwerker
  pl: podmiot przetwarzający
  pt: subcontratante de dados
  ro: persoană împuternicită de operator
  sk: sprostredkovateľ osobných údajov
  sl: obdelovalec podatkov
  sv: personuppgiftsbiträde
  see: data processing agreement

data controller:
  bg: администратор на лични данни
  cs: správce osobních údajů, správce údajů
  da: dataansvarlig
  de: Verantwortlicher, Datenverantwortlicher
  el: υπεύθυνος επεξεργασίας
  en: data controller, controller
  es: responsable del tratamiento
  et: vastutav töötleja
  fi: rekisterinpitäjä
  fr: responsable du traitement, responsable de traitement
  ga: rialaitheoir sonraí
  hr: voditelj obrade
  hu: adatkezelő
  it: titolare del trattamento
  lt: duomenų valdytojas
  lv: datu pārzinis, pārzinis
  mt: kontrollur tad-data
  nl: verwerkingsverantwoordelijke
  pl: administrator danych
  pt: responsável pelo tratamento
  ro: operator de date, operator de date cu caracter personal
  sk: prevádzkovateľ osobných údajov
  sl: upravljavec podatkov, upravljavec osebnih podatkov
  sv: personuppgiftsansvarig
  see: data processing agreement, data protection officer, records of processing

records of processing:
  bg: регистър на дейностите по обработване
  cs: záznamy o činnostech zpracování
  da: fortegnelse over behandlingsaktiviteter
  de: Verarbeitungsverzeichnis
  el: αρχείο δραστηριοτήτων επεξεργασίας
  en: records of processing activities
  es: registro de actividades de tratamiento
  et: töötlemistoimingute register
  fi: seloste käsittelytoimista
  fr: registre des traitements, registre RGPD
  ga: taifid ar ghníomhaíochtaí próiseála
  hr: evidencija obrade
  hu: adatkezelési nyilvántartás
  it: registro dei trattamenti
  lt: duomenų tvarkymo veiklos įrašai
  lv: apstrādes darbību reģistrs
  mt: reġistri tal-attivitajiet ta' pproċessar
  nl: verwerkingsregister
  pl: rejestr czynności przetwarzania
  pt: registo de atividades de tratamento
  ro: evidența activităților de prelucrare
  sk: záznamy o spracovateľských činnostiach
  sl: evidenca dejavnosti obdelave
  sv: registerförteckning
  see: data controller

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
  see: data protection, supervisory authority, data controller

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
  broader: impact assessment

international data transfer:
  bg: предаване на данни на трети държави
  cs: předávání údajů do třetích zemí
  da: overførsel til tredjelande
  de: Drittlandübermittlung, Datenübermittlung in Drittländer
  el: διαβίβαση δεδομένων σε τρίτες χώρες
  en: international data transfer, third-country transfer
  es: transferencia internacional de datos
  et: andmete edastamine kolmandasse riiki
  fi: tietojen siirto kolmansiin maihin
  fr: transfert international de données, transfert hors UE
  ga: aistriú idirnáisiúnta sonraí
  hr: prijenos podataka u treće zemlje
  hu: nemzetközi adattovábbítás
  it: trasferimento di dati all'estero, trasferimento extra UE
  lt: duomenų perdavimas į trečiąsias šalis
  lv: datu nosūtīšana uz trešām valstīm
  mt: trasferiment internazzjonali tad-data
  nl: internationale doorgifte, doorgifte aan derde landen
  pl: przekazywanie danych do państw trzecich
  pt: transferência internacional de dados
  ro: transfer internațional de date
  sk: prenos údajov do tretích krajín
  sl: prenos podatkov v tretje države
  sv: överföring till tredjeland
  see: data residency, GDPR, extraterritorial access, standard contractual clauses
  see en: adequacy decision

standard contractual clauses:
  bg: стандартни договорни клаузи
  cs: standardní smluvní doložky
  da: standardkontraktbestemmelser
  de: Standardvertragsklauseln
  el: τυποποιημένες συμβατικές ρήτρες
  en: standard contractual clauses
  es: cláusulas contractuales tipo
  et: lepingu tüüptingimused
  fi: vakiosopimuslausekkeet
  fr: clauses contractuelles types
  ga: clásail chonarthacha chaighdeánacha
  hr: standardne ugovorne klauzule
  hu: általános szerződési feltételek adattovábbításhoz
  it: clausole contrattuali tipo
  lt: standartinės sutarčių sąlygos
  lv: līguma standartklauzulas
  mt: klawżoli kuntrattwali standard
  nl: modelcontractbepalingen
  pl: standardowe klauzule umowne
  pt: cláusulas contratuais-tipo
  ro: clauze contractuale standard
  sk: štandardné zmluvné doložky
  sl: standardna pogodbena določila
  sv: standardavtalsklausuler
  see: international data transfer
  broader: model contract

right to erasure:
  bg: право на изтриване, право да бъдеш забравен
  cs: právo na výmaz, právo být zapomenut, smazat mé údaje, vymazání údajů
  da: ret til sletning, ret til at blive glemt, slette mine data
  de: Recht auf Löschung, Recht auf Vergessenwerden, Daten löschen lassen
  el: δικαίωμα διαγραφής, δικαίωμα στη λήθη, διαγραφή προσωπικών δεδομένων
  en: right to erasure, right to be forgotten, erase my data
  es: derecho de supresión, derecho al olvido, olvido digital
  et: õigus andmete kustutamisele, õigus olla unustatud
  fi: oikeus tulla unohdetuksi, oikeus poistaa tiedot, poistaa omat tiedot
  fr: droit à l'effacement, droit à l'oubli, supprimer mes données
  ga: ceart chun léirscriosta, ceart go ndéanfaí dearmad ort
  hr: pravo na brisanje, pravo na zaborav, brisanje mojih podataka
  hu: törléshez való jog, elfeledtetéshez való jog, adataim törlése
  it: diritto alla cancellazione, diritto all'oblio, cancellare i miei dati, oblio
  lt: teisė būti pamirštam, teisė ištrinti duomenis
  lv: tiesības tikt aizmirstam, tiesības uz dzēšanu
  mt: dritt għat-tħassir, dritt li wieħed jintesa
  nl: recht op vergetelheid, recht op gegevenswissing, gegevens laten verwijderen
  pl: prawo do usunięcia danych, prawo do bycia zapomnianym, usunąć moje dane
  pt: direito ao apagamento, direito a ser esquecido, apagar os meus dados
  ro: dreptul la ștergerea datelor, dreptul de a fi uitat, ștergerea datelor mele
  sk: právo na vymazanie, právo na zabudnutie, vymazať moje údaje
  sl: pravica do izbrisa, pravica do pozabe, izbris mojih podatkov
  sv: rätten att bli bortglömd, rätt till radering, radera mina uppgifter
  see: data subject rights, data erasure
  see bg: изтриване на профил
  see fr: déréférencement
  see hr: brisanje računa
  see pl: usunięcie konta
  see sl: izbris računa
  broader: data subject rights

data subject rights:
  bg: права на субекта на данни
  cs: práva subjektu údajů
  da: registreredes rettigheder
  de: Betroffenenrechte
  el: δικαιώματα υποκειμένου των δεδομένων
  en: data subject rights
  es: derechos de los interesados
  et: andmesubjekti õigused
  fi: rekisteröidyn oikeudet
  fr: droits des personnes concernées
  ga: cearta ábhair sonraí
  hr: prava ispitanika
  hu: érintetti jogok
  it: diritti dell'interessato
  lt: duomenų subjekto teisės
  lv: datu subjekta tiesības
  mt: drittijiet tas-suġġett tad-data
  nl: rechten van betrokkenen
  pl: prawa podmiotów danych
  pt: direitos dos titulares
  ro: drepturile persoanei vizate
  sk: práva dotknutej osoby
  sl: pravice posameznika
  sv: registrerades rättigheter
  see: GDPR, right to erasure, data portability, right of access

right of access:
  bg: право на достъп до данни
  cs: právo na přístup k údajům
  da: indsigtsret
  de: Auskunftsrecht, Datenauskunft, Selbstauskunft, Auskunft über Daten
  el: δικαίωμα πρόσβασης
  en: right of access, subject access request
  es: derecho de acceso
  et: õigus andmetega tutvuda
  fi: tarkastusoikeus, tarkastusoikeuden
  fr: droit d'accès
  ga: ceart rochtana
  hr: pravo na pristup podacima
  hu: hozzáférési jog
  it: diritto di accesso
  lt: teisė susipažinti su duomenimis
  lv: piekļuves tiesības saviem datiem
  mt: dritt ta' aċċess
  nl: inzagerecht, recht op inzage
  pl: prawo dostępu do danych
  pt: direito de acesso
  ro: drept de acces
  sk: právo na prístup k údajom
  sl: pravica do seznanitve
  sv: registerutdrag
  see: data subject rights
  broader: data subject rights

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
  see: provider switching, vendor lock-in, Data Act, data subject rights

supervisory authority:
  bg: надзорен орган, регулатор
  cs: dozorový úřad, regulátor
  da: tilsynsmyndighed
  de: Aufsichtsbehörde, Regulierungsbehörde
  el: εποπτική αρχή, ρυθμιστική αρχή
  en: supervisory authority, regulator, regulators
  es: autoridad de control, regulador, organismo regulador
  et: järelevalveasutus, järelevalveasutused
  fi: valvontaviranomainen, valvontaviranomaisen
  fr: autorité de contrôle, régulateur
  ga: údarás maoirseachta, rialálaí
  hr: nadzorno tijelo, regulator
  hu: felügyeleti hatóság
  it: autorità di controllo, autorità garante, ?garante
  lt: priežiūros institucija, reguliuotojas
  lv: uzraudzības iestāde, regulators, uzraudzības iestāžu
  mt: awtorità superviżorja, regolatur
  nl: toezichthoudende autoriteit, toezichthouder
  pl: organ nadzorczy, regulator
  pt: autoridade de controlo, regulador, entidade reguladora, reguladores
  ro: autoritate de supraveghere, autoritate de reglementare
  sk: dozorný orgán, regulátor
  sl: nadzorni organ, regulator
  sv: tillsynsmyndighet
  see: data protection, inspection, data protection authority, data protection officer
  see fr: plainte CNIL

data protection authority:
  bg: Комисия за защита на личните данни, КЗЛД
  cs: Úřad pro ochranu osobních údajů, ÚOOÚ
  da: Datatilsynet
  de: Datenschutzaufsicht, Datenschutzbehörde
  el: Αρχή Προστασίας Δεδομένων, ΑΠΔΠΧ
  en: data protection authority, data watchdog, privacy regulator
  es: AEPD, Agencia de Protección
  et: Andmekaitse Inspektsioon, AKI
  fi: tietosuojavaltuutettu
  fr: CNIL
  ga: an Coimisiún um Chosaint Sonraí
  hr: AZOP
  hu: NAIH
  it: Garante privacy, autorità garante privacy
  lt: duomenų apsaugos inspekcija, VDAI
  lv: Datu valsts inspekcija
  mt: IDPC
  nl: Autoriteit Persoonsgegevens, GBA, Gegevensbeschermingsautoriteit
  pl: UODO, Urząd Ochrony Danych
  pt: CNPD
  ro: ANSPDCP
  sk: Úrad na ochranu osobných údajov, ÚOOÚ
  sl: Informacijski pooblaščenec, IP RS
  sv: Integritetsskyddsmyndigheten, IMY
  see: supervisory authority
  broader: supervisory authority

data usage contract:
  bg: договор за използване на данни, условия за ползване на данни
  cs: smlouva o užívání dat, podmínky užití dat
  da: databrugsaftale, vilkår for brug af data
  de: Datennutzungsvertrag, Nutzungsrichtlinie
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
  see de: Datennutzung
  broader: contract

Data Governance Act:
  bg: Акт за управление на данните
  cs: akt o správě dat
  da: forordning om datastyring
  de: Daten-Governance-Rechtsakt, DGA
  el: πράξη για τη διακυβέρνηση δεδομένων
  en: Data Governance Act, DGA
  es: Reglamento de Gobernanza de Datos
  et: andmehalduse määrus, andmehalduse määrused
  fi: datanhallinta-asetus, datanhallinta-asetuksen
  fr: règlement sur la gouvernance des données
  ga: an Gníomh um Rialachas Sonraí
  hr: Akt o upravljanju podacima
  hu: adatkormányzási rendelet
  it: regolamento sulla governance dei dati
  lt: Duomenų valdymo aktas
  lv: Datu pārvaldības akts
  mt: Att dwar il-Governanza tad-Data
  nl: datagovernanceverordening
  pl: akt w sprawie zarządzania danymi
  pt: Regulamento Governação de Dados
  ro: Regulamentul privind guvernanța datelor
  sk: akt o správe údajov
  sl: akt o upravljanju podatkov
  sv: dataförvaltningsakten
  see: Data Act, data intermediary, data altruism, data governance, data sharing
  broader: EU regulation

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
  broader: EU regulation

AI regulation:
  bg: Акт за изкуствения интелект, регулиране на изкуствения интелект
  cs: akt o umělé inteligenci, regulace umělé inteligence
  da: forordning om kunstig intelligens, AI-forordningen
  de: KI-Verordnung, AI Act, KI-Gesetz, KI-Regulierung
  el: πράξη για την τεχνητή νοημοσύνη, κανονισμός τεχνητής νοημοσύνης, AI Act
  en: AI regulation, AI Act, AI law, EU AI Act, AI rules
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
  see en: high-risk AI

Digital Services Act:
  bg: Акт за цифровите услуги
  cs: akt o digitálních službách
  da: forordning om digitale tjenester
  de: Gesetz über digitale Dienste, DSA
  el: πράξη για τις ψηφιακές υπηρεσίες, DSA
  en: Digital Services Act, DSA
  es: Reglamento de Servicios Digitales, RSD
  et: digiteenuste määrus, digiteenuste määrused
  fi: digipalvelusäädös, digipalvelusäädöksen
  fr: règlement sur les services numériques, DSA
  ga: an Gníomh um Sheirbhísí Digiteacha
  hr: Akt o digitalnim uslugama
  hu: digitális szolgáltatásokról szóló rendelet
  it: regolamento sui servizi digitali, DSA
  lt: Skaitmeninių paslaugų aktas
  lv: Digitālo pakalpojumu akts
  mt: Att dwar is-Servizzi Diġitali
  nl: digitaledienstenverordening, DSA
  pl: akt o usługach cyfrowych, DSA
  pt: Regulamento dos Serviços Digitais
  ro: Regulamentul privind serviciile digitale
  sk: akt o digitálnych službách
  sl: akt o digitalnih storitvah
  sv: förordningen om digitala tjänster
  see: content moderation, competition law, Digital Markets Act
  broader: EU regulation

Digital Markets Act:
  bg: Акт за цифровите пазари
  cs: akt o digitálních trzích
  da: forordning om digitale markeder
  de: Gesetz über digitale Märkte, DMA
  el: πράξη για τις ψηφιακές αγορές, DMA
  en: Digital Markets Act, DMA
  es: Reglamento de Mercados Digitales
  et: digiturgude määrus, digiturgude määrused
  fi: digimarkkinasäädös, digimarkkinasäädöksen
  fr: règlement sur les marchés numériques, DMA
  ga: an Gníomh um Margaí Digiteacha
  hr: Akt o digitalnim tržištima
  hu: digitális piacokról szóló rendelet
  it: regolamento sui mercati digitali, DMA
  lt: Skaitmeninių rinkų aktas
  lv: Digitālo tirgu akts
  mt: Att dwar is-Swieq Diġitali
  nl: digitalemarktenverordening, DMA
  pl: akt o rynkach cyfrowych, DMA
  pt: Regulamento dos Mercados Digitais
  ro: Regulamentul privind piețele digitale
  sk: akt o digitálnych trhoch
  sl: akt o digitalnih trgih
  sv: förordningen om digitala marknader
  see: Digital Services Act, competition law
  broader: EU regulation

NIS2 directive:
  bg: директива NIS2, NIS2
  cs: směrnice NIS2, NIS2
  da: NIS2-direktivet, NIS2, NIS 2
  de: NIS-2-Richtlinie, NIS2, NIS2-Umsetzungsgesetz
  el: οδηγία NIS2, NIS2
  en: NIS2 directive, NIS2
  es: Directiva NIS2, NIS2, NIS 2
  et: NIS2 direktiiv, NIS2
  fi: NIS2-direktiivi, NIS2
  fr: directive NIS2, NIS 2, NIS2, directive NIS
  ga: Treoir NIS2, NIS2
  hr: direktiva NIS2, NIS2
  hu: NIS2 irányelv, NIS2
  it: direttiva NIS2, NIS2, NIS 2, decreto NIS
  lt: TIS2 direktyva, NIS2
  lv: NIS2 direktīva, NIS2
  mt: direttiva NIS2, NIS2
  nl: NIS2-richtlijn, NIS2
  pl: dyrektywa NIS2, NIS2
  pt: Diretiva SRI 2, Diretiva NIS2, NIS2, NIS 2
  ro: Directiva NIS2, NIS2, NIS 2
  sk: smernica NIS2, NIS2
  sl: direktiva NIS2, NIS2
  sv: NIS2-direktivet, NIS 2, NIS2
  see: critical infrastructure, cybersecurity, Cyber Resilience Act, cybersecurity law, DORA
  broader: cybersecurity law

cybersecurity law:
  bg: закон за киберсигурност
  cs: zákon o kybernetické bezpečnosti
  da: cybersikkerhedslov
  de: IT-Sicherheitsgesetz
  el: νόμος για την κυβερνοασφάλεια
  en: cybersecurity law
  es: ley de ciberseguridad
  et: küberturvalisuse seadus, küberturvalisuse seadused
  fi: kyberturvallisuuslaki, kyberturvallisuuslain
  fr: loi cybersécurité
  ga: dlí cibearshlándála
  hr: zakon o kibernetičkoj sigurnosti
  hu: kiberbiztonsági törvény
  it: legge sulla cibersicurezza
  lt: kibernetinio saugumo įstatymas
  lv: nacionālās kiberdrošības likums
  mt: liġi taċ-ċibersigurtà
  nl: Cyberbeveiligingswet
  pl: ustawa o krajowym systemie cyberbezpieczeństwa
  pt: lei da cibersegurança
  ro: legea securității cibernetice
  sk: zákon o kybernetickej bezpečnosti
  sl: zakon o informacijski varnosti
  sv: cybersäkerhetslagen
  see: NIS2 directive
  broader: IT law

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
  broader: EU regulation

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
  broader: EU regulation

liability:
  bg: отговорност за вреди
  cs: odpovědnost za škodu
  da: erstatningsansvar, hæftelse
  de: Haftung, haftbar
  el: ευθύνη για ζημίες, ευθύνη
  en: liability, liable, legal responsibility
  es: responsabilidad civil, ?responsabilidad, responsabilidad legal
  et: vastutus kahju eest, vastutus
  fi: vahingonkorvausvastuu, ?vastuu, korvausvastuu
  fr: responsabilité civile, ?responsabilité, responsabilité juridique
  ga: dliteanas, dliteanais
  hr: odgovornost za štetu
  hu: felelősség, kártérítési felelősség
  it: responsabilità civile, ?responsabilità, responsabilità legale
  lt: atsakomybė už žalą, atsakomybė
  lv: atbildība par zaudējumiem, atbildība
  mt: responsabbiltà
  nl: aansprakelijkheid
  pl: odpowiedzialność cywilna
  pt: responsabilidade civil, ?responsabilidade
  ro: răspundere civilă, ?răspundere, ?responsabilitate
  sk: zodpovednosť za škodu
  sl: odgovornost za škodo
  sv: ansvarsskyldighet, skadeståndsansvar
  see: damages, contract, liability insurance, consumer protection, legal notice
  see bg: гаранционна отговорност
  see hu: felelős
  see lv: kompensācija
  see ro: daune morale
  see sv: ansvarig

damages:
  bg: обезщетение за вреди
  cs: náhrada škody, odškodnění
  da: erstatning
  de: Schadensersatz, Schadenersatz, Entschädigung, Schadenersatzforderungen
  el: αποζημίωση
  en: compensation for damages, compensation for damage
  es: daños y perjuicios, indemnización, indemnizaciones, responsabilidad patrimonial
  et: kahjuhüvitis, kahju hüvitis, kahjutasu, kahju hüvitamine
  fi: vahingonkorvaus, vahingonkorvauksen
  fr: dommages et intérêts, indemnisation
  ga: damáistí
  hr: naknada štete
  hu: kártérítés
  it: ?risarcimento, risarcimento danni
  lt: kompensacija už žalą, žalos atlyginimas
  lv: zaudējumu atlīdzība
  mt: kumpens għad-danni, danni
  nl: schadevergoeding
  pl: odszkodowanie
  pt: danos e prejuízos, indemnização civil, indemnização, indemnizações
  ro: despăgubire, despăgubiri
  sk: náhrada škody, odškodnenie
  sl: odškodnina
  sv: skadestånd
  see: liability, insurance claim

confidentiality:
  bg: поверителност
  cs: mlčenlivost, důvěrnost, důvěrné informace
  da: fortrolighed, tavshedspligt, hemmeligholdelse
  de: Vertraulichkeit, Verschwiegenheit, Geheimhaltung, Schweigepflicht
  el: εμπιστευτικότητα, εχεμύθεια
  en: confidentiality, non-disclosure
  es: confidencialidad
  et: konfidentsiaalsus, saladuse hoidmine, vaikimiskohustus, vaikimiskohustused
  fi: luottamuksellisuus, salassapito, vaitiolovelvollisuus, salassapitovelvollisuus, luottamuksellisuuden
  fr: confidentialité
  ga: rúndacht, rúndachta
  hr: povjerljivost, čuvanje tajne
  hu: titoktartás, bizalmasság
  it: obbligo di riservatezza, riservatezza aziendale
  lt: konfidencialumas
  lv: konfidencialitāte
  mt: kunfidenzjalità
  nl: vertrouwelijkheid, geheimhouding, zwijgplicht
  pl: poufność, tajemnica
  pt: confidencialidade, sigilo
  ro: confidențialitate
  sk: dôvernosť, mlčanlivosť
  sl: zaupnost, molčečnost
  sv: konfidentialitet, tystnadsplikt, hemlighålla
  see: trade secret, security classification, non-disclosure agreement
  see cs: mlčenlivý
  see pt: segredo profissional
  see ro: secret profesional

non-disclosure agreement:
  bg: споразумение за поверителност, NDA, NDA договор
  cs: dohoda o mlčenlivosti, NDA, NDA smlouva
  da: fortrolighedsaftale, NDA
  de: Geheimhaltungsvereinbarung, NDA, Verschwiegenheitserklärung
  el: συμφωνία εμπιστευτικότητας, NDA
  en: non-disclosure agreement, NDA, NDAs
  es: acuerdo de confidencialidad, NDA, cláusula de confidencialidad
  et: konfidentsiaalsusleping, NDA
  fi: salassapitosopimus, NDA
  fr: accord de confidentialité, NDA, clause de confidentialité, accord de non-divulgation
  ga: comhaontú neamhnochta, NDA
  hr: ugovor o povjerljivosti, NDA, NDA ugovor
  hu: titoktartási megállapodás, NDA, titoktartási nyilatkozat, titoktartási szerződés
  it: accordo di riservatezza, NDA, patto di riservatezza
  lt: konfidencialumo sutartis, NDA
  lv: konfidencialitātes līgums, NDA
  mt: ftehim ta' kunfidenzjalità, NDA
  nl: geheimhoudingsovereenkomst, NDA
  pl: umowa o poufności, NDA, klauzula poufności, umowa NDA
  pt: acordo de confidencialidade, NDA, cláusula de confidencialidade
  ro: acord de confidențialitate, NDA, clauză de confidențialitate
  sk: dohoda o mlčanlivosti, NDA
  sl: pogodba o nerazkrivanju, NDA, NDA pogodba
  sv: sekretessavtal, NDA, sekretessförbindelse
  see: confidentiality
  broader: contract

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
  broader: intellectual property

intellectual property:
  bg: интелектуална собственост, права на интелектуална собственост
  cs: duševní vlastnictví
  da: immaterielle rettigheder, intellektuel ejendomsret
  de: geistiges Eigentum, Schutzrecht
  el: διανοητική ιδιοκτησία, πνευματική ιδιοκτησία, πνευματική περιουσία
  en: intellectual property, IP rights
  es: propiedad intelectual
  et: intellektuaalomand
  fi: immateriaalioikeus, immateriaalioikeudet
  fr: propriété intellectuelle, PI
  ga: maoin intleachtúil
  hr: intelektualno vlasništvo
  hu: szellemi tulajdon
  it: proprietà intellettuale
  lt: intelektinė nuosavybė
  lv: intelektuālais īpašums
  mt: proprjetà intellettwali
  nl: intellectuele eigendom, intellectueel eigendom
  pl: własność intelektualna
  pt: propriedade intelectual
  ro: proprietate intelectuală
  sk: duševné vlastníctvo
  sl: intelektualna lastnina
  sv: immateriella rättigheter, immaterialrätt
  see: copyright, patent, trademark, industrial property, counterfeit

industrial property:
  bg: индустриална собственост
  cs: průmyslové vlastnictví
  da: industriel ejendomsret
  de: gewerblicher Rechtsschutz
  el: βιομηχανική ιδιοκτησία
  en: industrial property
  es: propiedad industrial
  et: tööstusomand
  fi: teollisoikeus, teollisoikeuden
  fr: propriété industrielle
  ga: maoin thionsclaíoch
  hr: industrijsko vlasništvo
  hu: iparjogvédelem, iparjogvédelmi
  it: proprietà industriale
  lt: pramoninė nuosavybė
  lv: rūpnieciskais īpašums
  mt: proprjetà industrijali
  nl: industriële eigendom
  pl: własność przemysłowa
  pt: propriedade industrial
  ro: proprietate industrială
  sk: priemyselné vlastníctvo
  sl: industrijska lastnina
  sv: industriell äganderätt
  see: intellectual property
  broader: intellectual property

copyright:
  bg: авторско право, авторски права, авторски, copyright
  cs: autorské právo, autorská práva, autorský, copyright, autorský zákon
  da: ophavsret, copyright
  de: Urheberrecht, Urheberrechte, Copyright
  el: πνευματικά δικαιώματα, δικαίωμα δημιουργού, copyright, συγγραφικά δικαιώματα
  en: copyright, author's rights
  es: derechos de autor, derecho de autor, copyright
  et: autoriõigus, autoriõigused, copyright, autorikaitse
  fi: tekijänoikeus, tekijänoikeudet, copyright, tekijänoikeuslaki, tekijänoikeuslain
  fr: droit d'auteur, droits d'auteur, copyright
  ga: cóipcheart, cóipchirt
  hr: autorsko pravo, autorska prava, autorski, copyright
  hu: szerzői jog, szerzői jogok, copyright, szerző jogai
  it: diritto d'autore, diritti d'autore, copyright
  lt: autorių teisės, autorių teisė, copyright
  lv: autortiesības, copyright
  mt: drittijiet tal-awtur, copyright
  nl: auteursrecht, auteursrechten, copyright
  pl: prawo autorskie, prawa autorskie, autorski, copyright, autorskiego
  pt: direitos de autor, direito autoral, copyright
  ro: drepturi de autor, drept de autor, copyright
  sk: autorské právo, autorské práva, autorský, copyright, autorský zákon
  sl: avtorska pravica, avtorske pravice, avtorski, copyright
  sv: upphovsrätt, copyright
  see: intellectual property, licence, public domain
  see da: KODA, rettigheder til billeder
  see de: Urheber, GEMA
  see en: related rights, royalty collection
  see es: SGAE
  see fi: Teosto
  see fr: droits voisins, SACEM
  see hu: Artisjus
  see it: SIAE
  see lt: LATGA
  see lv: AKKA LAA
  see nl: Buma Stemra
  see ro: ORDA
  see sv: STIM, upphovsman
  broader: intellectual property

patent:
  bg: патент, патенти, патентен, патентовам
  cs: patent, patenty, patentový
  da: patent, patenter, patentansøgning
  de: Patent, Patente, Patentanmeldung
  el: δίπλωμα ευρεσιτεχνίας, πατέντα
  en: patent, patents, patent application
  es: patente, patentes, registrar patente
  et: patent, patendid
  fi: patentti, patenttihakemus, patenttihakemuksen
  fr: brevet, brevets, dépôt de brevet
  ga: paitinn, paitinní
  hr: patent, patentirati
  hu: szabadalom, szabadalmak
  it: brevetto, brevetti, deposito brevetto
  lt: patentas
  lv: patents
  mt: privattiva, patent
  nl: octrooi, patent, octrooi aanvragen
  pl: patent, patenty, opatentować
  pt: patente, patentes, registo de patente
  ro: brevet, brevet de invenție
  sk: patent, patenty, patentový, patentovať
  sl: patent, patentirati
  sv: patent, patentansökan
  see: intellectual property, innovation, invention, inventor
  see de: Gebrauchsmuster, Patentamt
  see et: patendiamet, patendiameti
  see pl: urząd patentowy
  broader: intellectual property

inventor:
  bg: изобретател
  cs: vynálezce
  da: opfinder
  de: Erfinder
  el: εφευρέτης
  en: inventor
  es: inventor
  et: leiutaja
  fi: keksijä
  fr: inventeur
  ga: aireagóir
  hr: izumitelj
  hu: feltaláló
  it: inventore
  lt: išradėjas
  lv: izgudrotājs
  mt: inventur
  nl: uitvinder
  pl: wynalazca
  pt: inventor
  ro: inventator
  sk: vynálezca
  sl: izumitelj
  sv: uppfinnare
  see: patent, invention

invention:
  bg: изобретение, изобретения
  cs: vynález
  da: opfindelse
  de: Erfindung
  el: εφεύρεση
  en: invention
  es: invención, inventos
  et: leiutis, leiutised
  fi: keksintö, keksiä, keksinnön
  fr: invention
  ga: aireagán, aireagáin
  hr: izum
  hu: találmány
  it: invenzione
  lt: išradimas
  lv: izgudrojums
  mt: invenzjoni
  nl: uitvinding
  pl: wynalazek, wynalazki
  pt: invenção, invenções
  ro: invenție
  sk: vynález
  sl: izum
  sv: uppfinning, uppfinna
  see: patent, inventor
  broader: patent

public domain:
  bg: обществено достояние
  cs: volné dílo, public domain
  da: offentlig ejendom, fri af ophavsret
  de: gemeinfrei, Gemeinfreiheit
  el: κοινό κτήμα, δημόσιος τομέας έργων
  en: public domain, copyright-free
  es: dominio público
  et: vaba kasutus, üldkasutatav omand
  fi: vapaa tekijänoikeudesta, public domain
  fr: libre de droits
  ga: fearann poiblí
  hr: javna domena
  hu: közkincs
  it: pubblico dominio, dominio pubblico
  lt: viešoji nuosavybė
  lv: publiskais īpašums
  mt: dominju pubbliku
  nl: publiek domein, rechtenvrij
  pl: domena publiczna
  pt: domínio público
  ro: domeniul public al operelor, liber de drepturi
  sk: voľné dielo, public domain
  sl: javna last
  sv: fri från upphovsrätt, allmän egendom
  see: copyright, open licence, CC0
  see hr: javno dobro
  see lt: viešasis turtas

CC0:
  bg: CC0
  cs: CC0
  da: CC0
  de: CC0
  el: CC0
  en: CC0
  es: CC0
  et: CC0
  fi: CC0
  fr: CC0
  ga: CC0
  hr: CC0
  hu: CC0
  it: CC0
  lt: CC0
  lv: CC0
  mt: CC0
  nl: CC0
  pl: CC0
  pt: CC0
  ro: CC0
  sk: CC0
  sl: CC0
  sv: CC0
  see: public domain
  broader: open licence

counterfeit:
  bg: фалшива стока, фалшифициране, менте, ментета, фалшив
  cs: padělek, padělání, padělky, falešné zboží
  da: forfalskning, varemærkeforfalskning, kopivarer, falsk, efterligning, falske varer
  de: Produktpiraterie, Fälschung, gefälscht
  el: απομίμηση, παραποίηση, μαϊμού
  en: counterfeit, counterfeiting, fake goods, fakes
  es: falsificación, falsificaciones, falsificado, productos falsos, imitaciones
  et: võltsing, võltsimine, võltskaup, võltsitud, võltsimise, võltskauba
  fi: väärennös, tuoteväärennös, väärennetty, väärennökset, kopio tuotteesta, tuoteväärennöksen
  fr: contrefaçon, contrefaçons, contrefait, faux produits, produit contrefait
  ga: góchumadh, earraí góchumtha
  hr: krivotvorina, krivotvorenje, lažna roba, falsifikat, kopija robe
  hu: hamisítvány, hamisítás, hamis, utánzat, hamisított
  it: contraffazione, merce contraffatta, contraffatto, ?falsi, prodotti falsi, merce falsa
  lt: klastotė, klastojimas, padirbtas, klastočių
  lv: viltojums, viltošana, viltots
  mt: falsifikazzjoni, oġġetti foloz, falz, foloz
  nl: namaak, vervalsing, nep, ?vals, vervalst
  pl: podróbka, fałszerstwo, fałszywy, podróbek
  pt: contrafação, falsificação, contrafeito, produtos falsos, falsificado, falsificações
  ro: contrafacere, falsificare, falsuri, produse contrafăcute, marfă falsă
  sk: falzifikát, falšovanie, falošný tovar, napodobenina
  sl: ponaredek, ponarejanje, ponaredki, lažen izdelek
  sv: varumärkesförfalskning, förfalskning, falsk, falska varor
  see: intellectual property, trademark, crime, copyright piracy, plagiarism, copy protection
  see de: Fake
  see hu: kamu
  see sv: kopia

copyright piracy:
  bg: пиратство, пиратски
  cs: pirátství, pirátský
  da: piratkopiering
  de: Raubkopie, Urheberrechtsverletzung
  el: πειρατεία
  en: piracy, copyright infringement, pirated
  es: piratería
  et: piraatlus
  fi: piratismi
  fr: piratage d'œuvres
  ga: píoráideacht
  hr: piratstvo, piratski
  hu: kalózkodás
  it: pirateria
  lt: piratavimas
  lv: pirātisms
  mt: piraterija
  nl: piraterij
  pl: piractwo, nielegalna kopia
  pt: pirataria
  ro: piraterie
  sk: pirátstvo, pirátsky
  sl: piratstvo, piratski
  sv: piratkopiering, piratkopia
  see: counterfeit

law:
  bg: закон, закони, право, законов, правен, правни
  cs: zákon, zákony, právo, právní, zákonný
  da: lov, lovtekst, jura, juridisk, retlig
  de: Gesetz, Gesetze, Recht, rechtlich, Gesetzestext, ?legal
  el: ?νόμος, νόμοι, δίκαιο
  en: law, laws, act of parliament, statute, ?legal, ?acts
  es: ley, leyes, derecho, jurídico, ?legal
  et: seadus, seadused, õigus, õiguslik, juriidiline, juura
  fi: laki, laillinen, juridinen, lait, lain
  fr: loi, lois, droit, juridique, code juridique
  ga: dlí, dlíthe, acht, achtanna, dlíthiúil, achta
  hr: zakon, zakoni, pravo, pravni, zakonski
  hu: törvény, törvények, jog, törvényes
  it: legge, leggi, diritto, giuridico
  lt: įstatymas, įstatymai, teisė, teisinis, juridinis
  lv: likums, likumi, tiesības, tiesisks, juridisks
  mt: liġi, liġijiet, dritt, legali, ġuridiku
  nl: wet, wetten, ?recht, juridisch, wettelijk, wetboek
  pl: ustawa, ustawy, prawo, prawny, przepis prawny, przepisy prawa
  pt: ?lei, leis, direito, jurídico, ?legal, ?legais
  ro: lege, legi, drept, juridic
  sk: zákon, zákony, právo, právny, zákonný
  sl: zakon, zakoni, pravo, pravni, zakonski
  sv: lag, lagar, juridik, lagar och regler, juridisk, lagtext, rättslig
  see: legislation, legal information, court, regulation, legal obligation
  see da: paragraf
  see de: Paragraf
  see et: õigused
  see fi: oikeustiede, pykälä
  see hu: jogszabálytár, paragrafus
  see nl: wetsartikel

legislation:
  bg: законодателство, нормативен акт, нормативна уредба
  cs: legislativa, právní předpis, právní předpisy
  da: lovgivning, retsforskrift
  de: Gesetzgebung, Rechtsvorschrift, Rechtsvorschriften
  el: νομοθεσία, νομοθετική πράξη, νομοθετικός
  en: legislation, legislative act
  es: legislación, normativa, disposición legal, legislativo
  et: õigusaktid, õigusakt, õigusloome, seadusandlus
  fi: lainsäädäntö, säädös, säädökset, lainsäädännön
  fr: législation, texte législatif, acte législatif, textes de loi
  ga: reachtaíocht, gníomh reachtach, reachtanna, reachtaíochta
  hr: zakonodavstvo, propisi, propis
  hu: jogszabály, jogszabályok, jogalkotás, törvényhozás
  it: legislazione, normativa, atto legislativo, leggi e decreti
  lt: teisės aktas, teisės aktai, teisėkūra, įstatymų leidyba
  lv: tiesību akts, tiesību akti, likumdošana, normatīvie akti, normatīvais akts
  mt: leġiżlazzjoni, att leġiżlattiv, liġijiet ta' Malta
  nl: wetgeving, wet- en regelgeving
  pl: legislacja, akt prawny, akty prawne, ustawodawstwo, akty prawa, prawodawstwo, przepisy
  pt: legislação, ato legislativo, diploma legal, diplomas legais
  ro: legislație, act normativ, acte normative, legislativ
  sk: legislatíva, právny predpis, právne predpisy
  sl: zakonodaja, predpis, pravni akt
  sv: lagstiftning, författning, rättsakt
  see: law, parliament, regulation, official gazette, draft law
  see el: κωδικοποίηση νομοθεσίας
  see ga: irishstatutebook.ie
  see mt: legislation.mt
  see pt: decreto-lei

draft law:
  bg: законопроект
  cs: návrh zákona
  da: lovforslag
  de: Gesetzentwurf
  el: νομοσχέδιο
  en: bills in parliament, draft law
  es: proyecto de ley
  et: seaduseelnõu
  fi: lakiehdotus
  fr: projet de loi
  ga: bille
  hr: prijedlog zakona
  hu: törvényjavaslat
  it: disegno di legge
  lt: įstatymo projektas
  lv: likumprojekts
  mt: abbozz ta' liġi
  nl: wetsvoorstel, wetsontwerp
  pl: projekt ustawy
  pt: projeto de lei
  ro: proiect de lege
  sk: návrh zákona
  sl: predlog zakona
  sv: lagförslag
  see: legislation, legislative amendment, legislative process
  broader: legislation

regulation:
  bg: наредба, регламент, регулиране, регулация
  cs: vyhláška, nařízení, regulace, regulační, vyhlášek
  da: bekendtgørelse, forordning, regulering, regler, forskrift, regelsæt
  de: Verordnung, Regulierung, Vorschrift, ?Regeln
  el: κανονισμός, ρύθμιση, ρυθμίσεις
  en: regulation, regulations, ordinance, regulatory, rules
  es: reglamento, ordenanza, regulación, ordenanzas
  et: määrus, regulatsioon, määrused, eeskiri, eeskirjad
  fi: asetus, sääntely, määräys, säännöt, määräykset, asetukset, säännökset
  fr: règlement, réglementation, réglementaire
  ga: rialachán, rialacháin
  hr: uredba, pravilnik, regulacija, pravilnici
  hu: rendelet, szabályozás, rendeletek, előírás, szabályok
  it: regolamento, ordinanza, ordinanze, regolamentazione
  lt: reglamentas, nutarimas
  lv: noteikumi, regula, regulējums, nolikums
  mt: regolament, regolamenti, regoli
  nl: verordening, regelgeving, ?regels, reglement
  pl: rozporządzenie, regulacja
  pt: regulamento, regulamentos, regulamentação
  ro: regulament, ordonanță, hotărâre, hotărâri, reglementare
  sk: nariadenie, vyhláška, regulácia, regulačný, vyhlášok, regulácií
  sl: uredba, pravilnik, odlok, regulacija
  sv: förordning, föreskrift, reglering, regler, regelverk
  see: legislation, law, EU law, decree
  broader: legislation
  see el: υπουργική απόφαση
  see hr: odluka

decree:
  bg: указ, постановление
  cs: dekret
  da: dekret
  de: Erlass, Dekret
  el: διάταγμα, προεδρικό διάταγμα
  en: decree
  es: decreto, real decreto
  et: dekreet
  fi: dekreetti
  fr: décret, arrêté
  ga: foraithne
  hr: dekret
  hu: kormányrendelet, kormányrendeletek
  it: decreto
  lt: potvarkis, įsakymas
  lv: dekrēts
  mt: digriet
  nl: ?besluit, decreet, koninklijk besluit
  pl: dekret
  pt: decreto, portaria, portarias
  ro: decret
  sk: dekrét
  sl: dekret
  sv: dekret
  see: regulation, government
  broader: regulation

EU law:
  bg: право на ЕС, европейско законодателство
  cs: právo EU, evropské právo
  da: EU-ret, EU-lovgivning
  de: EU-Recht, Europarecht
  el: δίκαιο της ΕΕ, ευρωπαϊκή νομοθεσία
  en: EU law, European legislation, European law
  es: derecho de la UE, legislación europea, derecho comunitario, normativa europea
  et: EL õigus, Euroopa õigus
  fi: EU-oikeus, EU-lainsäädäntö, EU-oikeuden, EU-lainsäädännön
  fr: droit de l'UE, droit européen, droit communautaire
  ga: dlí an AE, dlí Eorpach
  hr: pravo EU-a, europsko zakonodavstvo
  hu: uniós jog, európai jog
  it: diritto dell'UE, diritto europeo, normativa europea
  lt: ES teisė, Europos Sąjungos teisė
  lv: ES tiesības, Eiropas tiesību akti
  mt: liġi tal-UE
  nl: EU-recht, Europees recht
  pl: prawo UE, prawo europejskie
  pt: direito da UE, legislação europeia, direito comunitário
  ro: dreptul UE, legislație europeană, drept european
  sk: právo EÚ, európske právo
  sl: pravo EU, evropska zakonodaja
  sv: EU-rätt, EU-lagstiftning
  see: legislation, European Union, EU directive, EU regulation
  see de: EUR-Lex
  see el: EUR-Lex
  see en: EUR-Lex
  see et: EUR-Lex
  see lt: EUR-Lex
  see lv: EUR-Lex
  see mt: EUR-Lex
  broader: law

EU directive:
  bg: директива на ЕС
  cs: směrnice EU, evropské směrnice
  da: EU-direktiv
  de: EU-Richtlinie
  el: οδηγία της ΕΕ, ευρωπαϊκή οδηγία
  en: EU directive
  es: directiva de la UE, directiva europea
  et: ELi direktiiv, direktiiv
  fi: EU-direktiivi
  fr: directive européenne
  ga: treoir AE, treoracha AE
  hr: direktiva EU-a
  hu: uniós irányelv
  it: direttiva europea
  lt: ES direktyva, direktyva
  lv: ES direktīva
  mt: direttiva tal-UE
  nl: Europese richtlijn
  pl: dyrektywa UE
  pt: diretiva da UE, diretivas europeias
  ro: directivă europeană, directive europene
  sk: smernica EÚ
  sl: direktiva EU
  sv: EU-direktiv
  see: EU law, EU regulation
  broader: EU law

EU regulation:
  bg: регламент на ЕС
  cs: nařízení EU
  da: EU-forordning
  de: EU-Verordnung
  el: κανονισμός της ΕΕ
  en: EU regulation
  es: reglamento europeo
  et: ELi määrus
  fi: EU-asetus
  fr: règlement européen
  ga: rialachán AE
  hr: uredba EU-a
  hu: uniós rendelet
  it: regolamento europeo
  lt: ES reglamentas
  lv: Eiropas regula
  mt: regolament tal-UE
  nl: Europese verordening
  pl: rozporządzenie UE
  pt: regulamento europeu
  ro: regulament european
  sk: nariadenie EÚ
  sl: uredba EU
  sv: EU-förordning
  see: EU law, EU directive
  broader: EU law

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
  broader: law

official gazette:
  bg: държавен вестник, официален вестник
  cs: sbírka zákonů, věstník, úřední věstník
  da: statstidende, EU-Tidende, lovtidende
  de: Amtsblatt, Bundesgesetzblatt, Gesetzblatt
  el: εφημερίδα της κυβερνήσεως, ΦΕΚ, επίσημη εφημερίδα
  en: official gazette, official journal
  es: boletín oficial, BOE, diario oficial
  et: riigi teataja, ametlikud teadaanded
  fi: virallinen lehti, säädöskokoelma
  fr: journal officiel, bulletin officiel, JO, JORF
  ga: iris oifigiúil
  hr: narodne novine, službeni list, službeno glasilo
  hu: magyar közlöny, hivatalos lap, közlöny
  it: gazzetta ufficiale, bollettino ufficiale, GU
  lt: oficialusis leidinys, teisės aktų registras, e-tar
  lv: oficiālais izdevums, latvijas vēstnesis, oficiālais vēstnesis
  mt: gazzetta tal-gvern, ġurnal uffiċjali
  nl: staatsblad, staatscourant, publicatieblad, Belgisch Staatsblad
  pl: dziennik ustaw, dziennik urzędowy, monitor polski
  pt: diário da república, jornal oficial, DR, diário oficial
  ro: monitorul oficial, jurnalul oficial
  sk: zbierka zákonov, úradný vestník
  sl: uradni list
  sv: officiell tidning, post- och inrikes tidningar, svensk författningssamling, SFS
  see: legislation, public procurement, official notice board
  see da: lovtidende A
  see de: Bekanntmachung
  see el: εθνικό τυπογραφείο
  see es: DOGC
  see ga: fógra poiblí
  see lv: likumi.lv
  see sv: kungörelse

legal information:
  bg: правна информация, правна информационна система
  cs: právní informace, právní informační systém
  da: retsinformation, juridisk information
  de: Rechtsinformation, Rechtsdatenbank, juristische Datenbank
  el: νομικές πληροφορίες, νομική βάση δεδομένων
  en: legal information, legal database, legal research, legal data
  es: información jurídica, base de datos jurídica, información legal, textos legales
  et: õigusteave, õigusalane teave
  fi: oikeudellinen tieto, oikeustieto, oikeustiedon
  fr: information juridique, base de données juridique, site juridique, textes juridiques
  ga: faisnéis dlí, bunachar sonraí dlí
  hr: pravne informacije, pravna baza podataka
  hu: jogi információ, jogtár, jogi adatbázis
  it: informazione giuridica, banca dati giuridica, testi di legge
  lt: teisinė informacija, teisės duomenų bazė
  lv: juridiskā informācija, tiesiskā informācija
  mt: informazzjoni legali, bażi tad-data legali
  nl: juridische informatie, juridische databank
  pl: informacja prawna, baza prawna
  pt: informação jurídica, base de dados jurídica, informação legal
  ro: informații juridice, bază de date juridică, legislație online, portal legislativ
  sk: právne informácie, právny informačný systém
  sl: pravne informacije, pravni informacijski sistem
  sv: rättsinformation, juridisk databas
  see: law, court decision, legislation, legal tech
  see bg: Апис, lex.bg
  see cs: ASPI
  see el: νομικά θέματα, Taxheaven
  see fi: Finlex
  see fr: Légifrance
  see hr: zakon.hr
  see it: Normattiva
  see pl: ISAP, LEX
  see pt: DGSI
  see ro: legis
  see sk: Slov-Lex
  see sl: PISRS

court:
  bg: съд, съдилища, съдебен, съдебни
  cs: soud, soudy, soudní
  da: domstol
  de: Gericht, Gerichte, Gerichtshof
  el: δικαστήριο, δικαστήρια, δικαστικός
  en: court, courts, tribunal, court of law
  es: tribunal, juzgado, judicial
  et: kohus, kohtud
  fi: tuomioistuin, tuomioistuimet, ?oikeus, ?oikeudessa
  fr: tribunal, tribunaux, cour de justice, juridiction
  ga: cúirt, cúirteanna, cúirte
  hr: sud, sudovi, sudski
  hu: bíróság, törvényszék, törvényszékek
  it: tribunale, tribunali, ?corte, giudiziario
  lt: teismas, teismai, teisminis
  lv: tiesa, tiesas
  mt: qorti, qrati, tribunal
  nl: rechtbank, gerechtshof, ?gerecht, gerechtshoven
  pl: ?sąd, sądy
  pt: tribunal, tribunais, judicial, tribunais judiciais
  ro: instanță, tribunal, judecătorie, judecată
  sk: súd, súdy, súdny
  sl: sodišče, sodišča, sodni
  sv: domstol
  see: judiciary, court decision, judge, legal proceedings, district court, court of appeal, courthouse
  see da: landsret
  see de: Landgericht
  see en: civil court
  see es: audiencia provincial
  see et: maakohtu
  see mt: awla
  see ro: portal instanțe
  see sl: okrožno sodišče

judiciary:
  bg: съдебна система
  cs: soudnictví
  da: retsvæsen
  de: Justiz, Gerichtsbarkeit
  el: δικαιοσύνη
  en: judiciary, justice system
  es: justicia
  et: kohtusüsteem
  fi: oikeuslaitos
  fr: justice
  ga: na breithiúna
  hr: pravosuđe
  hu: igazságszolgáltatás
  it: giustizia
  lt: teismų sistema
  lv: tieslietas
  mt: ġudikatura
  nl: rechtspraak, justitie
  pl: wymiar sprawiedliwości, ?sądownictwo
  pt: justiça
  ro: justiție
  sk: súdnictvo
  sl: sodstvo
  sv: rättsväsende, rättsväsendet
  see: court, district court, court of appeal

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
  lt: teismo sprendimas, teismų praktika, nuosprendis, nutartis, nuosprendžio, nutarčių
  lv: tiesas nolēmums, spriedums, judikatūra
  mt: sentenza, deċiżjoni tal-qorti, ġurisprudenza
  nl: gerechtelijke uitspraak, vonnis, jurisprudentie, vonnissen, uitspraak rechter, arrest
  pl: wyrok, orzeczenie, orzecznictwo, postanowienie sądu
  pt: decisão judicial, sentença, jurisprudência, acórdão, decisões judiciais
  ro: hotărâre judecătorească, sentință, jurisprudență, hotărâri judecătorești, decizia instanței, sentință civilă
  sk: rozsudok, súdne rozhodnutie, judikatúra, rozsudky, judikát, uznesenie súdu
  sl: sodna odločba, sodba, sodna praksa, razsodba
  sv: domstolsavgörande, ?dom, rättspraxis, rättsfall, domslut
  see: court, legal information
  see lt: e. teismas sprendimai
  see pt: julgamento

judge:
  bg: съдия, съдии, съдийка
  cs: soudce, soudci, soudkyně
  da: dommer, dommere
  de: Richter, Richterin, Richteramt
  el: δικαστής, δικαστές
  en: judge, judges, magistrate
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
  see en: judicial

legal proceedings:
  bg: съдебно производство, съдебно дело, иск, съдя се, дело, искова молба
  cs: soudní řízení, žaloba, soudní spor, soudní proces, soudit se, žalovat
  da: retssag, sagsanlæg, stævning, sagsøge
  de: Gerichtsverfahren, Klage, Rechtsstreit, Prozess vor Gericht, verklagen, Gerichtsprozess
  el: δικαστική διαδικασία, αγωγή, δίκη
  en: legal proceedings, lawsuit, litigation, ?trial, court case, ?dispute
  es: procedimiento judicial, demanda judicial, litigio, juicio, pleito
  et: kohtumenetlus, kohtuasi, hagi, kohtuprotsess, kohtuvaidlus
  fi: oikeudenkäynti, kanne, riita-asia, haastaa oikeuteen, oikeusjuttu, käräjät, oikeudenkäynnin
  fr: procédure judiciaire, procès, contentieux, litige, poursuites, aller en justice
  ga: imeachtaí dlí, dlíthíocht, dlíthíochta
  hr: sudski postupak, tužba, tužiti, parnica, suđenje
  hu: bírósági eljárás, peres eljárás, pereskedés, per, perelni, pert indítani
  it: procedimento giudiziario, causa legale, contenzioso, ?processo, fare causa, processi giudiziari
  lt: teismo procesas, teismo byla, ieškinys, bylos, bylinėjimasis
  lv: tiesvedība, tiesas process, prasība tiesā, tiesas prāva, tiesāties, lieta tiesā
  mt: proċeduri ġudizzjarji, kawża, każ fil-qorti
  nl: gerechtelijke procedure, rechtszaak, ?proces, procederen
  pl: postępowanie sądowe, pozew, proces sądowy, pozwu, sprawa sądowa, pozwać
  pt: processo judicial, ação judicial, litígio, processos judiciais, processo em tribunal, ações judiciais, processar
  ro: procedură judiciară, proces civil, litigiu, proces în instanță, dare în judecată, litigii, dau în judecată
  sk: súdne konanie, žaloba, súdny spor, súdny proces, súdiť sa, žalovať
  sl: sodni postopek, tožba, tožiti, pravda, sodni spor
  sv: rättegång, domstolsprocess, stämning, tvist i domstol, stämma, stämningsansökan
  see: court, lawyer, mediation, court hearing, lawsuit, appeal
  see el: μήνυση, δικάσιμος
  see es: poner una denuncia, denunciar
  see fr: porter plainte
  see it: denunciare
  see nl: aanklagen

lawyer:
  bg: адвокат, юрист, адвокатска кантора, адвокатски, адвокатка
  cs: advokát, právník, advokátní kancelář, advokáti, právníci, advokátka, advokacie
  da: advokat, jurist, advokatfirma, sagfører
  de: Rechtsanwalt, Anwalt, Jurist, Anwaltskanzlei, Anwältin, Kanzlei
  el: δικηγόρος, δικηγορικό γραφείο, νομικός, δικηγορικός
  en: lawyer, attorney, solicitor, law firm, barrister
  es: abogado, abogada, bufete de abogados, despacho de abogados, bufete
  et: advokaat, jurist, advokaadibüroo, advokaadid, juristid, õigusbüroo
  fi: asianajaja, juristi, lakimies, asianajotoimisto, lakimiehet, lakitoimisto, lakimiehen
  fr: avocat, juriste, cabinet d'avocats
  ga: dlíodóir, aturnae, abhcóide, dlíodóirí, aturnaetha, abhcóidí, dlíodóra
  hr: odvjetnik, pravnik, odvjetnički ured, odvjetnici, pravnici, odvjetništvo, advokat
  hu: ügyvéd, jogász, ügyvédi iroda, ügyvédek, ügyvédnő
  it: avvocato, studio legale, ?legale, avvocatessa
  lt: advokatas, teisininkas, advokatų kontora, juristas
  lv: advokāts, jurists, advokātu birojs
  mt: avukat, uffiċċju legali, avukati, lawyer
  nl: advocaat, jurist, advocatenkantoor, advocatuur
  pl: adwokat, radca prawny, prawnik, kancelaria prawna, adwokaci, prawnicy, mecenas
  pt: advogado, jurista, escritório de advogados, advocacia
  ro: avocat, jurist, cabinet de avocatură, avocatură, avocat online
  sk: advokát, právnik, advokátska kancelária, právnici, advokátka, advokátok
  sl: odvetnik, pravnik, odvetniška pisarna, advokat, odvetnica
  sv: advokat, jurist, advokatbyrå, advokater, juristbyrå, advokatfirma
  see: legal advice, court, law firm
  see fr: avocat spécialisé
  see mt: prokuratur legali
  see pt: solicitador

legal advice:
  bg: правна помощ, правна консултация, правен съвет, адвокат онлайн
  cs: právní poradenství, právní pomoc, právní poradna, právník online, právní rada, právních poraden
  da: juridisk rådgivning, advokatvagt, juridisk hjælp
  de: Rechtsberatung, juristische Beratung
  el: νομικές συμβουλές, νομική υποστήριξη
  en: legal advice, legal services, legal help, legal counsel
  es: asesoramiento jurídico, asistencia jurídica, consulta legal, asesoría jurídica, asesoramiento legal
  et: õigusabi, õigusnõustamine, juriidiline abi, juriidiline nõustamine, õigusnõustamise
  fi: oikeudellinen neuvonta, lakineuvonta, juridinen apu
  fr: conseil juridique, aide juridique, consultation juridique
  ga: comhairle dlí, comhairle dhlíthiúil
  hr: pravno savjetovanje, pravna pomoć, pravni savjet, pravnik online
  hu: jogi tanácsadás, jogi segítségnyújtás, jogi segítség, jogtanácsos
  it: consulenza legale, assistenza legale
  lt: teisinė konsultacija, teisinė pagalba, teisinės paslaugos
  lv: juridiskā konsultācija, juridiskā palīdzība, juridiskie pakalpojumi, juridiskā konsultēšana, jurista konsultācija
  mt: parir legali, konsulenza legali
  nl: juridisch advies, rechtsbijstand, rechtshulp, juridische hulp
  pl: porada prawna, pomoc prawna, doradztwo prawne, prawnik online
  pt: aconselhamento jurídico, assistência jurídica, consulta jurídica, apoio jurídico, consultoria jurídica
  ro: consultanță juridică, asistență juridică, consultanță legală, consiliere juridică
  sk: právne poradenstvo, právna pomoc, právna poradňa, právnik online, právna rada
  sl: pravno svetovanje, pravna pomoč, pravni nasvet, pravnik online
  sv: juridisk rådgivning, juridisk hjälp, juristhjälp
  see: lawyer, legal aid
  see de: Rechtshilfe, Rechtsschutzversicherung
  see fr: point-justice
  see nl: juridisch loket, rechtsbijstandverzekering
  see sv: rättsskydd

legal aid:
  bg: безплатна правна помощ
  cs: bezplatná právní pomoc
  da: retshjælp, gratis advokat
  de: Prozesskostenhilfe, Beratungshilfe
  el: νομική βοήθεια
  en: legal aid, free lawyer
  es: justicia gratuita, abogado de oficio, asistencia jurídica gratuita
  et: riigi õigusabi
  fi: oikeusapu, oikeusavun, oikeusavustaja
  fr: aide juridictionnelle, avocat gratuit
  ga: cúnamh dlíthiúil
  hr: besplatna pravna pomoć
  hu: jogsegély, ingyenes jogi tanácsadás
  it: patrocinio a spese dello Stato, gratuito patrocinio, avvocato gratis
  lt: nemokama teisinė pagalba
  lv: valsts nodrošinātā juridiskā palīdzība
  mt: għajnuna legali, legal aid
  nl: gesubsidieerde rechtsbijstand, pro deo
  pl: bezpłatna pomoc prawna, nieodpłatna pomoc prawna
  pt: apoio judiciário, advogado oficioso
  ro: avocat gratuit, avocat din oficiu
  sk: bezplatná právna pomoc
  sl: brezplačna pravna pomoč
  sv: rättshjälp
  see: legal advice
  see es: turno de oficio
  broader: legal advice

notary:
  bg: нотариус, нотариален, нотариални
  cs: notář, notářský
  da: notar
  de: Notar, Notariat
  el: συμβολαιογράφος
  en: notary, notary public
  es: notario, notaría, notarial
  et: notar, notaribüroo
  fi: notaari, julkinen notaari
  fr: notaire, étude notariale
  ga: nótaire, nótaire poiblí
  hr: javni bilježnik, javni bilježnici, bilježnik, bilježnici
  hu: közjegyző
  it: notaio, notai, notarile
  lt: notaras
  lv: notārs
  mt: nutar, notary
  nl: notaris, notarissen, notariskantoor
  pl: notariusz, notarialny
  pt: notário, cartório, cartório notarial, notarial
  ro: notar, notar public, notarial
  sk: notár, notársky
  sl: notar, notarji, notarski
  sv: notarius publicus, notarie
  see: lawyer, notarial deed, notarisation, apostille, power of attorney, inheritance
  see da: bekræftet kopi
  see de: beglaubigte Kopie
  see el: συμβόλαιο ακινήτου
  see hu: hiteles másolat
  see sv: bestyrkt kopia

notarisation:
  bg: нотариална заверка, заверка на подпис
  cs: ověření podpisu
  da: notarpåtegning, vidimering
  de: Beglaubigung
  el: επικύρωση εγγράφου
  en: notarisation
  es: legitimación notarial
  et: notariaalne kinnitamine
  fi: notaarin vahvistus
  fr: certification de signature
  ga: nótaireacht
  hr: ovjera isprava, ovjera potpisa
  hu: közjegyzői hitelesítés
  it: autentica notarile
  lt: notarinis patvirtinimas
  lv: notariāls apliecinājums
  mt: awtentikazzjoni notarili
  nl: legaliseren
  pl: poświadczenie notarialne
  pt: reconhecimento notarial
  ro: legalizare notarială
  sk: notárske overenie, overený podpis
  sl: notarska overitev, notarske overitve
  sv: vidimera
  see: notary, apostille, notarial deed

apostille:
  bg: апостил
  cs: apostila
  da: apostille
  de: Apostille
  el: apostille
  en: apostille
  es: apostilla
  et: apostill
  fi: apostille
  fr: apostille
  ga: apostille
  hr: apostille
  hu: apostille
  it: apostille
  lt: apostilė
  lv: apostille
  mt: apostille
  nl: apostille
  pl: apostille
  pt: apostila
  ro: apostilă
  sk: apostila
  sl: apostille
  sv: apostille
  see: notary, legalisation of documents, notarisation, notarial deed
  broader: notarisation

power of attorney:
  bg: пълномощно, упълномощаване, пълномощник, пълномощници
  cs: plná moc, zmocnění, zplnomocnění, zmocněnec, zmocněnci
  da: fuldmagt
  de: Vollmacht, Bevollmächtigung
  el: πληρεξούσιο, εξουσιοδοτημένος εκπρόσωπος, εξουσιοδότηση εκπροσώπου
  en: power of attorney, mandate
  es: poder notarial, apoderamiento, poderes notariales, autorización firmada
  et: volikiri, volitus, esindusõigus, volikirjad, esindusõigused
  fi: valtakirja, valtuutus, valtuuttaa, valtuutuksen
  fr: procuration, mandat de représentation, pouvoir de représentation, ?mandat, mandataire
  ga: cumhacht aturnae
  hr: punomoć, opunomoćenik, ovlastiti, opunomoćenici
  hu: meghatalmazás, meghatalmazott, meghatalmazni
  it: procura, delega, procura speciale
  lt: įgaliojimas, įgalioti
  lv: pilnvara, pilnvarojums, pilnvarot
  mt: prokura
  nl: volmacht, machtiging
  pl: pełnomocnictwo, pełnomocnik, upoważnienie, upoważnić, pełnomocnicy
  pt: procuração, procurações, plenos poderes, procurador
  ro: procură, împuternicire, procură notarială, împuterniciri, ?delegație
  sk: splnomocnenie, plná moc, splnomocniť, splnomocnenec, plnomocenstvo, splnomocnenci
  sl: pooblastilo, pooblaščenec, pooblastiti, pooblaščenca
  sv: fullmakt, ombud
  see: notary, guardianship
  see da: fremtidsfuldmagt, fuldmægtig
  see de: Vorsorgevollmacht, Handlungsvollmacht
  see en: legal representation, legal representative
  see es: representación legal
  see et: esindaja
  see fi: edunvalvontavaltuutus, edunvalvontavaltuutuksen
  see ga: ionadaíocht dlíthiúil, cumhacht aturnae bhuanseasmhach
  see hr: zastupanje
  see it: rappresentanza legale
  see lt: atstovavimas
  see mt: rappreżentanza legali
  see nl: digitaal machtigen
  see pt: representação legal
  see sl: zastopanje
  see sv: framtidsfullmakt

guardianship:
  bg: настойничество, попечителство, настойник, попечител, настойници
  cs: opatrovnictví, poručenství, opatrovník, poručník, opatrovníci, poručníci
  da: værgemål, værge
  de: rechtliche Betreuung, Vormundschaft, Betreuungsrecht
  el: επιτροπεία, κηδεμονία, δικαστική συμπαράσταση
  en: guardianship, legal guardian, custodianship
  es: tutela, curatela, tutor legal, ?tutor
  et: eestkoste, eestkostja
  fi: holhous, edunvalvoja, holhouksen
  fr: tutelle, curatelle, protection juridique des majeurs, tuteur légal, majeur protégé
  ga: caomhnóireacht, caomhnóir dlíthiúil
  hr: skrbništvo, skrbnik, skrbnici
  hu: gyámság, gondnokság
  it: tutela legale, amministrazione di sostegno, ?tutore
  lt: rūpyba, globėjas
  lv: aizbildnība, aizgādnība, aizbildnis
  mt: kuratela, tutur
  nl: voogdij, curatele, bewindvoering, voogd, bewindvoerder
  pl: opieka prawna, kuratela, opiekun prawny
  pt: tutela, curatela, maior acompanhado, ?tutor, tutor legal, acompanhamento de maior
  ro: tutelă, curatelă, tutore
  sk: opatrovníctvo, poručníctvo, opatrovník, poručník, opatrovníci, poručníci
  sl: skrbništvo, skrbnik
  sv: förmyndarskap, god man, förvaltare
  see: power of attorney, family law
  see bg: запрещение
  see cs: svéprávnost
  see el: επιμέλεια
  see es: incapacitación judicial
  see hr: poslovna sposobnost
  see it: interdizione
  see pl: opiekun dziecka, ubezwłasnowolnienie
  see ro: interdicție judecătorească
  see sl: poslovna sposobnost

mediation:
  bg: медиация, медиатор
  cs: mediace, mediátor, smírčí
  da: mægling, mediation, mægler, konfliktmægling
  de: Mediation, Schlichtung, schlichten, Schiedsstelle, Streitschlichtung
  el: διαμεσολάβηση, διαμεσολαβητής
  en: mediation
  es: mediación, mediador, conciliación
  et: vahendusmenetlus, lepitusmenetlus, lepitaja
  fi: sovittelu, sovittelija, sovitella
  fr: médiation, conciliation, médiateur, conciliateur de justice
  ga: idirghabháil, idirghabhála
  hr: mirenje, medijacija
  hu: közvetítés jogvitában, mediáció, békéltetés, mediátor, békéltető testület
  it: mediazione, mediatore, conciliazione
  lt: mediacija
  lv: mediācija
  mt: medjazzjoni
  nl: bemiddeling, mediation, mediator
  pl: mediacja, mediator
  pt: mediação, mediador, conciliação
  ro: mediere, mediator
  sk: mediácia, mediátor
  sl: mediacija, mediator
  sv: medling, medlare
  see: legal proceedings, complaint, arbitration, dispute resolution
  broader: dispute resolution
  see bg: преговори, спогодба
  see cs: vyjednávání
  see da: tvist
  see fi: riita, riidat
  see hr: pregovori, nagodba, spor
  see hu: vita
  see pl: negocjacje, spór, ugoda
  see pt: julgados de paz
  see ro: arbitru
  see sk: vyjednávanie
  see sl: pogajanja, poravnava, spor
  see sv: tvist, förlikning

arbitration:
  bg: арбитраж
  cs: rozhodčí řízení
  da: voldgift, voldgiftsret
  de: Schiedsverfahren, Schiedsgericht
  el: διαιτησία
  en: arbitration
  es: arbitraje, arbitral, junta arbitral, árbitro
  et: vahekohus, vahekohtu
  fi: välimiesmenettely
  fr: arbitrage
  ga: eadráin
  hr: arbitraža
  hu: választottbíróság
  it: arbitrato
  lt: arbitražas
  lv: šķīrējtiesa
  mt: arbitraġġ
  nl: arbitrage, arbiter
  pl: arbitraż, sąd polubowny
  pt: arbitragem, árbitro
  ro: arbitraj
  sk: rozhodcovské konanie
  sl: arbitraža
  sv: skiljeförfarande
  see: mediation, dispute resolution
  broader: dispute resolution

dispute resolution:
  bg: алтернативно решаване на спорове
  cs: mimosoudní řešení sporů, urovnání sporu
  da: tvistbilæggelse
  de: Streitbeilegung
  el: εναλλακτική επίλυση διαφορών
  en: dispute resolution, alternative dispute resolution, settle dispute
  es: resolución de litigios
  et: vaidluste lahendamine
  fi: riitojen ratkaisu
  fr: règlement des litiges, règlement amiable
  ga: réiteach díospóidí
  hr: rješavanje sporova
  hu: vitarendezés
  it: risoluzione delle controversie
  lt: ginčų sprendimas
  lv: strīdu izšķiršana
  mt: soluzzjoni tat-tilwim
  nl: geschillenbeslechting
  pl: rozwiązywanie sporów
  pt: resolução de litígios
  ro: soluționarea litigiilor
  sk: riešenie sporov, urovnanie sporu
  sl: reševanje sporov
  sv: tvistlösning
  see: mediation, arbitration

complaint:
  bg: жалба, оплакване
  cs: stížnost, stěžovat si
  da: klage, klagesag
  de: Beschwerde, beschweren, Beschwerdestelle
  el: καταγγελία πολίτη, παράπονο, καταγγελίες, καταγγελία
  en: complaints, complain, make a complaint, complaint
  es: queja, reclamación, reclamaciones
  et: kaebus, kaebused, kaebama, pretensioon
  fi: valitus, kantelu, valittaa, valitukset, reklamoida
  fr: plainte, se plaindre, réclamation
  ga: gearáin, ?gearán
  hr: pritužba, žaliti se, prigovor
  hu: reklamálni, panaszt tenni, panasz
  it: ?esposto, lamentela, ?reclamo
  lt: skųstis, pretenzija, skundas
  lv: sūdzēties, iesniegt sūdzību, pretenzija, sūdzība
  mt: ilment, lment
  nl: klagen, klacht indienen, ?klacht
  pl: zażalenie, skarga
  pt: queixa, reclamar, reclamação, reclamações
  ro: plângere, plângeri, reclamație, reclamații
  sk: sťažovať sa, sťažnosť
  sl: pritožba, pritožiti se
  sv: klaga, reklamera, klagomål
  see: appeal, ombudsman, consumer protection, defect report, mediation, light failure, pothole
  see da: klagenævn
  see ga: an Coimisinéir Teanga
  see sv: JO-anmälan

ombudsman:
  bg: омбудсман
  cs: ombudsman
  da: ombudsmand
  de: Ombudsmann, Bürgerbeauftragter
  el: συνήγορος του πολίτη
  en: ombudsman, ombudsperson
  es: defensor del pueblo
  et: õiguskantsler
  fi: oikeusasiamies
  fr: médiateur de la République, défenseur des droits
  ga: ombudsman
  hr: pučki pravobranitelj, ombudsman
  hu: ombudsman, ombudsmanok
  it: difensore civico
  lt: ombudsmenas
  lv: tiesībsargs
  mt: ombudsman
  nl: ombudsman, ombudsdienst
  pl: rzecznik praw obywatelskich, RPO
  pt: provedor de justiça, ?provedor
  ro: avocatul poporului
  sk: ombudsman
  sl: varuh človekovih pravic, varuh pravic
  sv: justitieombudsman
  see: complaint, appeal

appeal:
  bg: обжалване, обжалвам, възражение
  cs: odvolání, odvolat se, námitka, námitek
  da: anke, indsigelse, klageadgang
  de: ?Widerspruch, Einspruch, Rechtsbehelf, Widerspruchsverfahren, Widersprüche, Einsprüche
  el: ένσταση
  en: appeal, legal appeal
  es: recurso administrativo, ?recurso
  et: vaie
  fi: muutoksenhaku
  fr: recours
  ga: achomharc
  hr: žalba
  hu: fellebbezés, jogorvoslat, jogorvoslatok
  it: ricorso, fare ricorso, ricorsi
  lt: apskundimas, skundas teismui
  lv: apelācija
  mt: appell
  nl: bezwaarschrift, beroep instellen, bezwaar maken, bezwaar, beroepsprocedure
  pl: odwołanie, odwołać się, odwołanie od decyzji, ?odwołania
  pt: recurso administrativo, ?recurso
  ro: contestație, contestații, plângere prealabilă
  sk: odvolanie, odvolať sa, námietka, námietok
  sl: ugovor
  sv: överklagande, besvär
  see: complaint, legal proceedings, ombudsman
  see es: recursos judiciales

consumer protection:
  bg: защита на потребителите, права на потребителите
  cs: ochrana spotřebitele, práva spotřebitelů
  da: forbrugerbeskyttelse, forbrugerrettigheder
  de: Verbraucherschutz, Konsumentenschutz, Verbraucherrechte
  el: προστασία καταναλωτή, δικαιώματα καταναλωτών
  en: consumer protection, consumer rights, consumer law
  es: protección del consumidor, derechos del consumidor, derecho de consumo
  et: tarbijakaitse, tarbijaõigused
  fi: kuluttajansuoja, kuluttajan oikeudet
  fr: protection des consommateurs, droits des consommateurs
  ga: cosaint tomhaltóirí, cearta tomhaltóirí
  hr: zaštita potrošača, prava potrošača
  hu: fogyasztóvédelem, fogyasztói jogok, fogyasztóvédelmi
  it: tutela dei consumatori, diritti dei consumatori
  lt: vartotojų apsauga, vartotojų teisės, vartotojų teisių apsauga
  lv: patērētāju aizsardzība, patērētāju tiesības
  mt: protezzjoni tal-konsumatur, drittijiet tal-konsumatur
  nl: consumentenbescherming, consumentenrechten
  pl: ochrona konsumentów, prawa konsumenta
  pt: proteção do consumidor, defesa do consumidor, direitos do consumidor
  ro: protecția consumatorilor, drepturile consumatorilor
  sk: ochrana spotrebiteľa, práva spotrebiteľov
  sl: varstvo potrošnikov, pravice potrošnikov
  sv: konsumentskydd, konsumenträttigheter
  see: complaint, product safety, cancellation, consumer organisation, consumer complaint
  see bg: КЗП, потребителски
  see cs: ČOI, spotřebitelský
  see da: Forbrugerombudsmanden
  see el: ΙΝΚΑ
  see en: consumer advice
  see es: OCU, oficina del consumidor
  see et: tarbijakaitseamet, tarbijakaitseameti
  see fi: kuluttajaneuvonta, kuluttajariitalautakunta
  see fr: UFC-Que Choisir, DGCCRF, litige consommation
  see hr: potrošački
  see hu: békéltető
  see it: Altroconsumo
  see lt: VVTAT
  see lv: PTAC
  see mt: MCCAA konsumatur
  see pl: UOKiK, rzecznik konsumentów
  see pt: DECO, centro de arbitragem, Procon
  see ro: ANPC, reclamație ANPC
  see sk: spotrebiteľský
  see sl: ZPS, potrošniški, tržni inšpektorat
  see sv: Konsumentverket, ARN, konsumentvägledning

competition law:
  bg: конкурентно право, защита на конкуренцията
  cs: ochrana hospodářské soutěže
  da: konkurrenceret, konkurrencelovgivning
  de: Wettbewerbsrecht, Kartellrecht
  el: δίκαιο ανταγωνισμού
  en: competition law, antitrust
  es: derecho de la competencia, defensa de la competencia
  et: konkurentsiõigus, konkurentsiõigused
  fi: kilpailuoikeus, kilpailulainsäädäntö, kilpailuoikeuden, kilpailulainsäädännön
  fr: droit de la concurrence
  ga: dlí iomaíochta
  hr: pravo tržišnog natjecanja, zaštita tržišnog natjecanja
  hu: versenyjog
  it: diritto della concorrenza, antitrust
  lt: konkurencijos teisė
  lv: konkurences tiesības
  mt: liġi tal-kompetizzjoni
  nl: mededingingsrecht, mededinging
  pl: prawo konkurencji, ochrona konkurencji
  pt: direito da concorrência
  ro: dreptul concurenței
  sk: súťažné právo, ochrana hospodárskej súťaže
  sl: konkurenčno pravo, varstvo konkurence
  sv: konkurrensrätt, konkurrenslagstiftning
  see: cartel, monopoly, Digital Markets Act, state aid, market research, Digital Services Act, unfair competition
  see bg: КЗК
  see cs: hospodářská soutěž, ÚOHS
  see el: ανταγωνισμός
  see en: competition authority
  see es: CNMC
  see fr: concurrence
  see hr: AZTN
  see hu: versenyhatóság
  see it: AGCM
  see pt: concorrência, autoridade da concorrência
  see ro: concurență, Consiliul Concurenței
  see sk: PMÚ
  see sl: AVK
  broader: law

unfair competition:
  bg: нелоялна конкуренция
  cs: nekalá soutěž
  da: illoyal konkurrence
  de: unlauterer Wettbewerb
  el: αθέμιτος ανταγωνισμός
  en: unfair competition
  es: competencia desleal
  et: kõlvatu konkurents
  fi: vilpillinen kilpailu
  fr: concurrence déloyale
  ga: iomaíocht éagórach
  hr: nepošteno tržišno natjecanje
  hu: tisztességtelen verseny
  it: concorrenza sleale
  lt: nesąžininga konkurencija
  lv: negodīga konkurence
  mt: kompetizzjoni inġusta
  nl: oneerlijke concurrentie
  pl: nieuczciwa konkurencja
  pt: concorrência desleal
  ro: concurență neloială
  sk: nekalá súťaž
  sl: nelojalna konkurenca
  sv: illojal konkurrens
  see: competition law, cartel, monopoly

cartel:
  bg: картел
  cs: kartel
  da: kartel
  de: Kartell
  el: καρτέλ
  en: cartel
  es: ?cártel
  et: kartell, kartelli
  fi: kartelli
  fr: cartel, entente illicite
  ga: cairtéal, cairtéil
  hr: kartel
  hu: kartell
  it: ?cartello
  lt: kartelis
  lv: kartelis
  mt: kartell
  nl: kartel
  pl: kartel, zmowa cenowa
  pt: cartel
  ro: cartel
  sk: kartel
  sl: kartel
  sv: kartell
  see: competition law, monopoly, unfair competition

monopoly:
  bg: монопол
  cs: monopol
  da: monopol
  de: Monopol
  el: μονοπώλιο
  en: monopoly
  es: monopolio
  et: monopol
  fi: monopoli
  fr: monopole
  ga: monaplacht
  hr: monopol
  hu: monopólium
  it: monopolio
  lt: monopolija
  lv: monopols
  mt: monopolju
  nl: monopolie
  pl: monopol
  pt: monopólio
  ro: monopol
  sk: monopol
  sl: monopol
  sv: monopol
  see: competition law, cartel, unfair competition

labour law:
  bg: трудово право, кодекс на труда
  cs: pracovní právo, zákoník práce
  da: arbejdsret
  de: Arbeitsrecht
  el: εργατικό δίκαιο, εργατικά, εργασιακά δικαιώματα
  en: labour law, employment law, employment rights, labor law
  es: derecho laboral, estatuto de los trabajadores
  et: tööõigus, tööõigused
  fi: työoikeus, työoikeuden
  fr: droit du travail, code du travail
  ga: dlí fostaíochta, cearta fostaíochta
  hr: radno pravo, zakon o radu
  hu: munkajog, munka törvénykönyve
  it: diritto del lavoro
  lt: darbo teisė, darbo kodeksas
  lv: darba tiesības, darba likums
  mt: liġi tax-xogħol
  nl: arbeidsrecht
  pl: prawo pracy, kodeks pracy
  pt: direito do trabalho, código do trabalho
  ro: dreptul muncii, codul muncii
  sk: pracovné právo, zákonník práce
  sl: delovno pravo, ZDR
  sv: arbetsrätt
  see: employment, trade union, employment contract, dismissal, collective agreement, notice period, labour dispute
  see da: funktionærloven
  see de: Kündigungsschutz
  see es: abogado laboralista
  see fi: työsuhde, työsuhteen
  see fr: prud'homal
  see it: giuslavorista
  see lt: atostogos darbe
  see mt: DIER
  see nl: ontslagrecht
  see pt: demissão, ACT
  see ro: ITM
  broader: law

employment contract:
  bg: трудов договор
  cs: pracovní smlouva
  da: ansættelseskontrakt, ansættelsesaftale
  de: Arbeitsvertrag, Arbeitsverträge
  el: σύμβαση εργασίας
  en: employment contract
  es: contrato de trabajo
  et: tööleping
  fi: työsopimus, työsopimukset
  fr: contrat de travail
  ga: conradh fostaíochta, conradh oibre
  hr: ugovor o radu
  hu: munkaszerződés
  it: contratto di lavoro, rapporti di lavoro
  lt: darbo sutartis
  lv: darba līgums
  mt: kuntratt tax-xogħol
  nl: arbeidsovereenkomst, arbeidscontract
  pl: umowa o pracę
  pt: contrato de trabalho
  ro: contract de muncă
  sk: pracovná zmluva
  sl: pogodba o zaposlitvi, pogodba za delo
  sv: anställningsavtal, anställningskontrakt
  see: labour law, new hires, collective agreement, dismissal
  broader: contract

dismissal:
  bg: уволнение
  cs: výpověď z práce
  da: afskedigelse, fyring
  de: Entlassung, Entlassungen
  el: απόλυση
  en: dismissal, ?redundancy
  es: despido
  et: koondamine, koondamise
  fi: irtisanominen töistä
  fr: licenciement
  ga: dífhostú
  hr: otkaz
  hu: felmondás munkahelyen, elbocsátás
  it: licenziamento, licenziamenti, licenziati
  lt: atleidimas iš darbo
  lv: atlaišana no darba
  mt: tkeċċija mix-xogħol
  nl: ontslag, ontslagen
  pl: wypowiedzenie pracy, zwolnienia z pracy
  pt: despedimento
  ro: concediere
  sk: výpoveď z práce
  sl: odpoved delovnega razmerja
  sv: uppsägning av anställd, avskedande
  see: labour law, termination of employment, mass redundancy, employment contract, collective agreement
  broader: termination of employment

tenancy law:
  bg: наемно право, права на наемателя
  cs: nájemní právo, práva nájemníka
  da: lejeret, lejelov
  de: Mietrecht, Mieterschutz
  el: μισθωτικό δίκαιο
  en: tenancy law, tenant protection, landlord and tenant
  es: derecho de arrendamientos, arrendamientos urbanos, LAU
  et: üüriõigus, üüriõigused
  fi: vuokraoikeus, huoneenvuokralaki, vuokranantajan oikeudet, vuokraoikeuden, huoneenvuokralain
  fr: droit du bail
  ga: dlí tionóntachta
  hr: pravo najma, prava podstanara
  hu: bérleti jog
  it: diritto delle locazioni
  lt: nuomos teisė
  lv: īres tiesības
  mt: liġi tal-kera
  nl: huurrecht
  pl: prawo najmu, ochrona lokatorów, prawa lokatorów
  pt: direito do arrendamento
  ro: dreptul locațiunii
  sk: nájomné právo, práva nájomcu
  sl: najemno pravo, pravice najemnika
  sv: hyreslagen
  see: rent, housing, tenancy agreement, eviction, security deposit
  see da: huslejenævn
  see de: Mieterverein
  see el: ηλεκτρονικό μισθωτήριο
  see fr: état des lieux
  see ga: RTB
  see it: cedolare secca
  see lt: nuomos sutarties pavyzdys
  see lv: īres līguma paraugs
  see mt: kirja
  see nl: huurcommissie
  see sv: hyresnämnden
  broader: law

tenancy agreement:
  bg: договор за наем
  cs: nájemní smlouva, smlouva o nájmu
  da: lejekontrakt, lejeaftale
  de: Mietvertrag, Mietverträge
  el: μισθωτήριο, σύμβαση μίσθωσης, συμβόλαιο ενοικίασης
  en: rental contract, tenancy agreement, lease agreement
  es: contrato de alquiler, contrato de arrendamiento
  et: üürileping
  fi: vuokrasopimus, vuokrasopimukset
  fr: bail d'habitation, contrat de location, bail, baux
  ga: comhaontú tionóntachta, léas tí, conradh cíosa
  hr: ugovor o najmu
  hu: bérleti szerződés, albérleti szerződés, lakásbérleti szerződés
  it: contratto di locazione, contratto di affitto
  lt: nuomos sutartis, buto nuomos sutartis, nuomos sutarčių
  lv: īres līgums, dzīvokļa īres līgums
  mt: kuntratt ta' kera
  nl: huurovereenkomst, huurcontract
  pl: umowa najmu, umowa wynajmu mieszkania
  pt: contrato de arrendamento
  ro: contract de închiriere
  sk: nájomná zmluva, zmluva o nájme
  sl: najemna pogodba, pogodba o najemu
  sv: hyreskontrakt, hyresavtal
  see: tenancy law, rent, eviction, security deposit
  broader: contract

eviction:
  bg: принудително извеждане от жилище
  cs: vystěhování
  da: udsættelse af lejer
  de: Zwangsräumung
  el: έξωση
  en: eviction
  es: desahucio
  et: väljatõstmine
  fi: häätö
  fr: expulsion locative
  ga: díshealbhú tionónta
  hr: iseljenje
  hu: kilakoltatás
  it: sfratto, sfratti
  lt: iškeldinimas
  lv: izlikšana no dzīvokļa
  mt: żgumbrament
  nl: huisuitzetting, uithuiszetting
  pl: eksmisja
  pt: despejo
  ro: evacuare chiriaș
  sk: vysťahovanie
  sl: izselitev, izselitve
  sv: vräkning
  see: tenancy law, tenancy agreement, security deposit

family law:
  bg: семейно право
  cs: rodinné právo
  da: familieret
  de: Familienrecht
  el: οικογενειακό δίκαιο
  en: family law
  es: derecho de familia
  et: perekonnaõigus, perekonnaõigused
  fi: perheoikeus, perheoikeuden
  fr: droit de la famille
  ga: dlí teaghlaigh
  hr: obiteljsko pravo
  hu: családjog
  it: diritto di famiglia
  lt: šeimos teisė
  lv: ģimenes tiesības
  mt: liġi tal-familja
  nl: familierecht
  pl: prawo rodzinne
  pt: direito da família
  ro: dreptul familiei
  sk: rodinné právo
  sl: družinsko pravo
  sv: familjerätt
  see: divorce, alimony, child custody, guardianship, marriage, child protection, child adoption, child maintenance
  see bg: развеждам се, бракоразводен
  see da: samvær
  see fr: pension alimentaire impayée
  see ga: colscaradh dlíthiúil
  see hu: láthatás
  see pl: opieka nad dzieckiem
  broader: law

alimony:
  bg: издръжка, алименти
  cs: výživné, alimenty
  da: børnebidrag
  de: ?Unterhalt, Alimente, Unterhaltszahlung
  el: διατροφή τέκνων
  en: alimony, maintenance payments, child support
  es: pensión de alimentos
  et: elatis, elatisraha
  fi: elatusapu, elatusmaksu
  fr: pension alimentaire
  ga: cothabháil linbh
  hr: uzdržavanje, alimentacija, uzdržavanje djece
  hu: tartásdíj, gyerektartás, gyermektartás
  it: assegno di mantenimento
  lt: išlaikymas vaikui, alimentai
  lv: uzturlīdzekļi, alimenti
  mt: manteniment
  nl: alimentatie
  pl: alimenty
  pt: pensão de alimentos
  ro: pensie alimentară, pensie de întreținere
  sk: výživné, alimenty
  sl: preživnina
  sv: underhållsbidrag
  see: family law, divorce, child custody, child adoption, child maintenance, shared custody

child custody:
  bg: родителски права
  cs: svěření do péče
  da: forældremyndighed
  de: Sorgerecht
  el: επιμέλεια παιδιού
  en: child custody, custody, custody of children
  es: custodia de los hijos, custodia de hijos
  et: hooldusõigus, hooldusõigused
  fi: huoltajuus, lapsen huolto
  fr: autorité parentale
  ga: coimeád linbh
  hr: skrbništvo nad djecom
  hu: gyermekelhelyezés
  it: affidamento dei figli
  lt: tėvų valdžia
  lv: aizgādības tiesības
  mt: kustodja tat-tfal
  nl: ouderlijk gezag
  pl: władza rodzicielska
  pt: guarda dos filhos, poder paternal, responsabilidades parentais
  ro: custodie, custodia copilului
  sk: zverenie do starostlivosti
  sl: skrbništvo nad otrokom
  sv: vårdnad av barn, vårdnadstvist
  see: family law, shared custody, divorce, alimony, child adoption, child maintenance

inheritance:
  bg: наследство, наследяване, наследявам, наследствен
  cs: dědictví, pozůstalost, dědit, dědické řízení, dědický
  da: arv, dødsbo
  de: Erbrecht, ?Erbe, ?Nachlass, vererben, Erbschaft
  el: κληρονομιά, κληρονομικό δίκαιο
  en: inheritance, succession, probate
  es: herencia, sucesión, heredar
  et: pärimine, pärand, pärimise
  fi: perintö, perintöoikeus, periä, perinnöt
  fr: succession, héritage, ?hériter
  ga: oidhreacht dlí, probháid
  hr: nasljedstvo, nasljeđivanje, ostavina, naslijediti, ostavinska rasprava
  hu: öröklés, hagyaték, örökölni, örökség
  it: eredità, successione ereditaria, ?successione, ereditare
  lt: paveldėjimas, palikimas, paveldėti
  lv: mantojums, mantošana
  mt: wirt, suċċessjoni
  nl: erfenis, erfrecht, nalatenschap, ?erven, nalaten
  pl: spadek, dziedziczenie, spadku, dziedziczyć
  pt: herança, sucessões, herdar
  ro: moștenire, succesiune, moșteniri
  sk: dedičstvo, dedenie, dediť, dedičský
  sl: dedovanje, zapuščina, dediščina po starših, dedovati, zapuščinski
  sv: arv, arvsrätt
  see: family law, inheritance tax, notary, testament, heir
  see da: skifteret
  see et: päranna
  see fi: perukirja
  see pt: habilitação de herdeiros
  see ro: certificat de moștenitor
  see sv: bouppteckning

heir:
  bg: наследник
  cs: dědic
  da: arving
  de: Erbin
  el: κληρονόμος
  en: heir
  es: herederos
  et: pärija
  fi: perillinen
  fr: héritier
  ga: oidhre
  hr: nasljednik
  hu: örökös
  it: erede
  lt: įpėdinis
  lv: mantinieks
  mt: werriet
  nl: erfgenaam
  pl: spadkobierca
  pt: herdeiro
  ro: moștenitor
  sk: dedič
  sl: dedič
  sv: arvinge
  see: inheritance, testament

testament:
  bg: завещание, завещания
  cs: závěť
  da: testamente
  de: Testament
  el: διαθήκη
  en: ?will, last will and testament, last will
  es: testamento
  et: testament, testamendi
  fi: testamentti
  fr: testament
  ga: uacht, uachtanna
  hr: oporuka
  hu: végrendelet, végrendeletek
  it: testamento
  lt: testamentas
  lv: testaments
  mt: testment
  nl: testament
  pl: testament
  pt: testamento
  ro: testament
  sk: závet, testament
  sl: oporoka
  sv: testamente
  see: inheritance, heir

criminal law:
  bg: наказателно право, наказателен кодекс, наказателен, наказателни
  cs: trestní právo, trestní zákoník, trestní
  da: strafferet, straffelov
  de: Strafrecht, Strafgesetzbuch, StGB
  el: ποινικό δίκαιο, ποινικός κώδικας, ποινικός
  en: criminal law, penal code, criminal code
  es: derecho penal, código penal, penal
  et: karistusõigus, karistusseadustik, karistusõiguslik, karistusõigused
  fi: rikosoikeus, rikoslaki, rikosoikeuden, rikoslain
  fr: droit pénal, code pénal, pénal, droit criminel
  ga: dlí coiriúil
  hr: kazneno pravo, kazneni zakon, kazneni
  hu: büntetőjog, büntető törvénykönyv, BTK
  it: diritto penale, codice penale, ?penale
  lt: baudžiamoji teisė, baudžiamasis kodeksas
  lv: krimināltiesības, krimināllikums
  mt: liġi kriminali, kodiċi kriminali
  nl: strafrecht, wetboek van strafrecht
  pl: prawo karne, kodeks karny, karny
  pt: direito penal, código penal, ?penal
  ro: drept penal, cod penal, ?penal
  sk: trestné právo, trestný zákon, trestný
  sl: kazensko pravo, kazenski zakonik, kazenski
  sv: straffrätt, brottsbalken
  see: crime, public prosecutor, criminal proceedings, punishment, court, criminal investigation
  broader: law
  see de: Anzeige erstatten
  see es: abogado penalista
  see sv: polisanmäla, åtala

public prosecutor:
  bg: прокуратура, прокурор
  cs: státní zastupitelství, prokurátor, státní zástupce
  da: anklagemyndighed, anklager
  de: Staatsanwaltschaft, Staatsanwalt
  el: εισαγγελία, εισαγγελέας
  en: prosecution, public prosecutor, prosecutor
  es: fiscalía, ministerio fiscal
  et: prokuratuur, prokurör
  fi: syyttäjä
  fr: procureur, parquet judiciaire
  ga: ionchúiseamh, ionchúisitheoir poiblí
  hr: državno odvjetništvo, državni odvjetnik, DORH
  hu: ügyészség, ügyész
  it: procura della Repubblica, pubblico ministero, procura penale
  lt: prokuratūra, prokuroras
  lv: prokuratūra, prokurors
  mt: prosekuzzjoni
  nl: openbaar ministerie, officier van justitie
  pl: prokuratura, prokurator
  pt: ministério público, procurador do ministério público
  ro: parchet, procuror, procuratură
  sk: prokuratúra, prokurátor
  sl: državno tožilstvo, tožilstvo, tožilec, tožilca
  sv: åklagare
  see: criminal law, criminal investigation, criminal proceedings

civil law:
  bg: гражданско право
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
  sl: civilno pravo
  sv: civilrätt, privaträtt
  see: law, contract
  see sl: obligacijski zakonik
  broader: law

administrative law:
  bg: административно право
  cs: správní právo
  da: forvaltningsret, forvaltningslov
  de: Verwaltungsrecht
  el: διοικητικό δίκαιο
  en: administrative law
  es: derecho administrativo
  et: haldusõigus, haldusõigused
  fi: hallinto-oikeus, hallinto-oikeuden
  fr: droit administratif
  ga: dlí riaracháin
  hr: upravno pravo
  hu: közigazgatási jog
  it: diritto amministrativo
  lt: administracinė teisė
  lv: administratīvās tiesības
  mt: liġi amministrattiva
  nl: bestuursrecht, administratief recht
  pl: prawo administracyjne
  pt: direito administrativo
  ro: drept administrativ
  sk: správne právo
  sl: upravno pravo
  sv: förvaltningsrätt, förvaltningslagen
  see: public administration, law, administrative act, administrative procedure
  broader: law

punishment:
  bg: наказание, наказания
  cs: trest, sankce za přestupek
  da: straf
  de: Strafe, bestrafen
  el: ποινή
  en: punishment, penalty, sentencing
  es: sanción administrativa, pena, sanción, castigo, condena
  et: karistus, karistused
  fi: rangaistus, rangaistukset
  fr: peine, condamnation, sanction pénale
  ga: pionós
  hr: kazna
  hu: büntetés
  it: sanzione amministrativa, ?pena, sanzione, condanna
  lt: bausmė, administracinė nuobauda
  lv: sods
  mt: piena, penali
  nl: straf, straffen
  pl: kara
  pt: pena, sanção, condenação
  ro: pedeapsă, pedepse, condamnare
  sk: trest
  sl: kazen, kazni
  sv: straff, bestraffning
  see: criminal law, traffic offence, prison, monetary fine, prison sentence, data protection fine
  see hr: prekršajni nalog
  see mt: ċitazzjoni
  see sl: položnica za kazen

monetary fine:
  bg: глоба за нарушение
  cs: pokuta
  da: bøde
  de: Geldstrafe
  el: πρόστιμο
  en: ?fine
  es: multa
  et: trahv
  fi: sakko
  fr: amende
  ga: fíneáil, fíneálacha, fíneála
  hr: novčana kazna, globa
  hu: bírság, pénzbírság
  it: multa
  lt: bauda
  lv: naudas sods, soda nauda
  mt: multa
  nl: boete, geldboete, boetes, bekeuring
  pl: grzywna, mandat karny, mandat, grzywien
  pt: coima, multa
  ro: amendă, amenzi
  sk: pokuta
  sl: globa
  sv: böter, bötesbelopp, sanktionsavgift
  see: punishment, traffic fine, parking fine, highway code violation
  broader: punishment

criminal record:
  bg: свидетелство за съдимост, съдимост, съдебно минало
  cs: výpis z rejstříku trestů, rejstřík trestů, trestní rejstřík, bezúhonnost
  da: straffeattest, ren straffeattest
  de: Führungszeugnis, Vorstrafe, Strafregister, polizeiliches Führungszeugnis
  el: ποινικό μητρώο, αντίγραφο ποινικού μητρώου
  en: criminal record, criminal record certificate, police check, police certificate
  es: antecedentes penales, certificado de antecedentes penales, ?antecedentes
  et: karistusregister, karistusregistri väljavõte
  fi: rikosrekisteri, rikosrekisteriote
  fr: casier judiciaire, extrait de casier judiciaire, casier, bulletin n°3, B3
  ga: taifead coiriúil
  hr: kaznena evidencija, potvrda o nekažnjavanju, nekažnjavanje, uvjerenje o nekažnjavanju
  hu: erkölcsi bizonyítvány, bűnügyi nyilvántartás, priusz
  it: casellario giudiziale, certificato penale, casellario, fedina penale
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
  see da: børneattest
  see en: background check
  see es: certificado de delitos sexuales
  see ga: grinnfhiosrúchán, grinnfhiosrúcháin
  see it: carichi pendenti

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
  bg: свобода на изразяване, свобода на словото
  cs: svoboda projevu
  da: ytringsfrihed
  de: Meinungsfreiheit
  el: ελευθερία της έκφρασης
  en: freedom of expression, freedom of speech
  es: libertad de expresión
  et: sõnavabadus
  fi: sananvapaus, sananvapauden
  fr: liberté d'expression
  ga: saoirse cainte
  hr: sloboda izražavanja, sloboda govora
  hu: véleménynyilvánítás szabadsága, szólásszabadság
  it: libertà di espressione
  lt: saviraiškos laisvė, žodžio laisvė
  lv: vārda brīvība
  mt: libertà tal-espressjoni
  nl: vrijheid van meningsuiting
  pl: wolność słowa, wolność wypowiedzi
  pt: liberdade de expressão
  ro: libertatea de exprimare
  sk: sloboda prejavu
  sl: svoboda izražanja
  sv: yttrandefrihet
  see: fundamental rights, content moderation, press freedom, censorship, freedom of assembly
  broader: fundamental rights

press freedom:
  bg: свобода на печата
  cs: svoboda tisku
  da: pressefrihed
  de: Pressefreiheit
  el: ελευθερία του τύπου
  en: press freedom
  es: libertad de prensa
  et: ajakirjandusvabadus
  fi: lehdistönvapaus, lehdistönvapauden
  fr: liberté de la presse
  ga: saoirse an phreasa
  hr: sloboda medija
  hu: sajtószabadság
  it: libertà di stampa
  lt: spaudos laisvė
  lv: preses brīvība
  mt: libertà tal-istampa
  nl: persvrijheid
  pl: wolność prasy
  pt: liberdade de imprensa
  ro: libertatea presei
  sk: sloboda tlače
  sl: svoboda tiska
  sv: pressfrihet
  see: freedom of expression, censorship
  broader: fundamental rights

censorship:
  bg: цензура
  cs: cenzura
  da: censur
  de: Zensur
  el: λογοκρισία
  en: censorship
  es: censura
  et: tsensuur
  fi: sensuuri
  fr: censure
  ga: cinsireacht
  hr: cenzura
  hu: cenzúra, cenzúrák
  it: censura
  lt: cenzūra
  lv: cenzūra
  mt: ċensura
  nl: censuur
  pl: cenzura
  pt: censura
  ro: cenzură
  sk: cenzúra
  sl: cenzura
  sv: censur
  see: freedom of expression, press freedom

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
  broader: fundamental rights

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
  bg: подкуп, рушвет
  cs: úplatek, úplatky, úplatkářství
  da: bestikkelse, returkommission
  de: Bestechung, Schmiergeld
  el: δωροδοκία, μίζα
  en: bribery
  es: soborno, cohecho
  et: altkäemaks, pistis, altkäemaksu
  fi: lahjonta
  fr: pot-de-vin, dessous-de-table
  ga: breabaireacht
  hr: mito, podmićivanje
  hu: vesztegetés, kenőpénz, megvesztegetni
  it: tangenti, mazzette
  lt: kyšininkavimas, kyšis
  lv: kukuļošana, kukulis
  mt: tixħim
  nl: omkoping, smeergeld
  pl: łapówka, łapówkarstwo, łapówek
  pt: suborno
  ro: mită, șpagă, dare de mită
  sk: úplatok, úplatkárstvo, úplatky
  sl: podkupnina, podkupovanje
  sv: mutor, muta tjänsteman
  see: corruption, conflict of interest, anti-corruption, whistleblowing, fraud, transparency
  broader: corruption

conflict of interest:
  bg: конфликт на интереси
  cs: střet zájmů
  da: interessekonflikt
  de: Interessenkonflikt
  el: σύγκρουση συμφερόντων
  en: conflict of interest
  es: conflicto de intereses, incompatibilidades
  et: huvide konflikt
  fi: eturistiriita
  fr: conflit d'intérêts, conflits d'intérêts
  ga: coinbhleacht leasa
  hr: sukob interesa
  hu: összeférhetetlenség
  it: conflitto di interessi
  lt: interesų konfliktas
  lv: interešu konflikts
  mt: kunflitt ta' interess
  nl: belangenconflict, belangenverstrengeling
  pl: konflikt interesów
  pt: conflito de interesses
  ro: conflict de interese
  sk: konflikt záujmov
  sl: nasprotje interesov
  sv: intressekonflikt
  see: bribery
  see it: inconferibilità

corruption:
  bg: корупция, корупционен
  cs: korupce, korupční
  da: korruption
  de: Korruption, Korruptionsfälle
  el: διαφθορά
  en: corruption
  es: corrupción, corrupto
  et: korruptsioon
  fi: korruptio
  fr: corruption, corrompu
  ga: éilliú, éillithe
  hr: korupcija, koruptivan, korumpiran
  hu: korrupció, korrupt
  it: corruzione
  lt: korupcija, korupcinis
  lv: korupcija
  mt: korruzzjoni, korrott
  nl: corruptie, corrupt
  pl: korupcja, korupcyjny
  pt: corrupção, corrupto
  ro: corupție
  sk: korupcia, korupčný, korupcií
  sl: korupcija, koruptiven
  sv: korruption
  see: bribery, fraud, anti-corruption, transparency

legal obligation:
  bg: правно задължение, нормативни изисквания
  cs: právní povinnost, zákonné požadavky
  da: retlig forpligtelse, lovkrav
  de: gesetzliche Pflicht, Rechtspflicht, ?Auflagen, gesetzliche Anforderungen
  el: νομική υποχρέωση, νομικές απαιτήσεις
  en: legal obligation, legal requirement, duty, obligations
  es: obligación legal, requisitos legales, obligaciones legales, ?obligación, obligatoriedad, obligaciones
  et: juriidiline kohustus, õiguslik nõue
  fi: lakisääteinen velvoite, lakisääteinen vaatimus
  fr: obligation légale, exigences légales, ?obligation, obligations réglementaires
  ga: oibleagáid dhlíthiúil, ceanglas dlíthiúil
  hr: zakonska obveza, zakonski zahtjevi
  hu: jogi kötelezettség, jogszabályi követelmény
  it: obbligo di legge, obbligo legale, requisiti di legge, obbligo, obblighi
  lt: teisinė prievolė, teisiniai reikalavimai
  lv: juridisks pienākums, tiesiskās prasības
  mt: obbligu legali, rekwiżit legali
  nl: wettelijke verplichting, wettelijke eis
  pl: obowiązek prawny, wymogi prawne
  pt: obrigação legal, requisitos legais, obrigações legais, ?obrigação, requisito legal
  ro: obligație legală, cerințe legale, obligații legale, ?obligație
  sk: zákonná povinnosť, právne požiadavky, právnych požiadaviek
  sl: zakonska obveznost, pravna obveznost, zakonske zahteve
  sv: rättslig förpliktelse, lagkrav, lagstadgad skyldighet
  see: compliance, law, reporting obligation, mandatory, limitation period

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
  broader: legal obligation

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
  pt: prescrição legal, prazo de prescrição
  ro: prescripție legală, termen de prescripție
  sk: premlčanie
  sl: zastaranje
  sv: preskription
  see: legal obligation, deadline
  see pt: prescrição de dívidas

local bylaw:
  bg: общинска наредба
  cs: obecně závazná vyhláška, obecní vyhláška, obecních vyhlášek
  da: kommunal vedtægt, kommunalt regulativ
  de: Ortsrecht, Gemeindesatzung, Satzungen, kommunale Satzung, Satzung
  el: δημοτικός κανονισμός, κανονιστική απόφαση δήμου
  en: local bylaw, bylaws, municipal regulation, local law
  es: ordenanza municipal, normativa municipal, reglamento municipal
  et: valla määrus, linna määrus, omavalitsuse määrus, omavalitsuse määrused
  fi: kunnan säännöt, hallintosääntö, järjestyssääntö, hallintosäännön, järjestyssäännön
  fr: arrêté municipal, règlement municipal
  ga: fodhlí, fodhlíthe
  hr: gradska odluka, opći akt općine
  hu: önkormányzati rendelet, helyi rendelet
  it: regolamento comunale, ordinanza comunale, ordinanza del sindaco
  lt: savivaldybės taisyklės
  lv: saistošie noteikumi, pašvaldības noteikumi
  mt: liġi sekondarja lokali, regolament tal-kunsill lokali
  nl: gemeentelijke verordening, plaatselijke verordening, APV
  pl: prawo miejscowe
  pt: regulamento municipal, postura municipal, regulamentos municipais, posturas municipais
  ro: regulament local
  sk: všeobecne záväzné nariadenie, VZN
  sl: občinski odlok, občinski predpisi
  sv: kommunal författningssamling, lokala ordningsföreskrifter
  see: municipality, city council, regulation, council resolution
  broader: regulation
  see de: Gemeindeordnung

ownership:
  bg: право на собственост, собственост, притежавам
  cs: vlastnictví, vlastnické právo, vlastnit
  da: ejendomsret, ejerskab, eje, ejerforhold
  de: Eigentum, Eigentumsrecht, Besitz
  el: κυριότητα, ιδιοκτησία, ιδιοκτησίες
  en: ownership, property rights
  es: derecho de propiedad, titularidad, ?propiedad
  et: omandiõigus, omand, omandus, omandiõigused
  fi: omistusoikeus, omistajuus, omistaa, omistusoikeuden, omistajuuden
  fr: droit de propriété, propriété
  ga: úinéireacht, cearta maoine
  hr: vlasništvo, pravo vlasništva, vlasnički, posjed
  hu: tulajdonjog, tulajdon, birtok
  it: diritto di proprietà, titolarità, ?proprietà
  lt: nuosavybė, nuosavybės teisė
  lv: īpašumtiesības, īpašums
  mt: sjieda, dritt ta' proprjetà
  nl: eigendom, eigendomsrecht, ?bezit
  pl: własność, prawo własności, posiadanie, właścicielski, właścicielskiego
  pt: direito de propriedade, titularidade, ?propriedade
  ro: drept de proprietate, ?proprietate
  sk: vlastníctvo, vlastnícke právo, vlastniť
  sl: lastništvo, lastninska pravica, lastniški, posest
  sv: äganderätt, ägande, äga, ägarskap
  see: real estate, land registry, title deed, owner, expropriation
  see bg: вещни права
  see de: Sachenrecht
  see fr: nue-propriété
  see it: nuda proprietà

owner:
  bg: собственик, собственици
  cs: vlastník, majitel, vlastníci
  da: ejer
  de: Eigentümer, Eigentümerin
  el: ιδιοκτήτης
  en: owner, proprietor
  es: propietario, dueño, ?titular
  et: omanik
  fi: omistaja
  fr: propriétaire
  ga: úinéir, úinéirí
  hr: vlasnik, vlasnici
  hu: tulajdonos
  it: proprietario
  lt: savininkas
  lv: īpašnieks
  mt: sid
  nl: eigenaar
  pl: właściciel
  pt: proprietário, ?dono
  ro: proprietar
  sk: vlastník, majiteľ, vlastníci
  sl: lastnik
  sv: ägare, ägarna
  see: ownership, title deed, beneficial owner

expropriation:
  bg: отчуждаване
  cs: vyvlastnění
  da: ekspropriation
  de: Enteignung
  el: απαλλοτρίωση
  en: expropriation, compulsory purchase
  es: expropiación, expropiación forzosa, expropiar, terrenos expropiados
  et: sundvõõrandamine, sundvõõrandamise
  fi: pakkolunastus, pakkolunastuksen
  fr: expropriation
  ga: díshealbhú, ceannach éigeantach, díshealbhaithe
  hr: izvlaštenje
  hu: kisajátítás
  it: espropriazione, esproprio, esproprio terreni
  lt: nusavinimas, turto paėmimas visuomenės poreikiams
  lv: atsavināšana, nekustamā īpašuma atsavināšana
  mt: esproprjazzjoni
  nl: onteigening
  pl: wywłaszczenie
  pt: expropriação, expropriações, expropriar
  ro: expropriere
  sk: vyvlastnenie
  sl: razlastitev, razlastitve
  sv: expropriation, tvångsinlösen
  see: ownership, property restitution
  see et: riigistamine, riigistamise

property restitution:
  bg: реституция
  cs: restituce
  da: tilbagelevering af ejendom
  de: Restitution
  el: επιστροφή περιουσίας
  en: restitution
  es: restitución de bienes
  et: vara tagastamine
  fi: omaisuuden palauttaminen
  fr: restitution de biens
  ga: aiseag maoine
  hr: povrat imovine
  hu: kárpótlás
  it: restituzione dei beni
  lt: restitucija
  lv: restitūcija
  mt: restituzzjoni
  nl: restitutie
  pl: reprywatyzacja
  pt: restituição de bens
  ro: retrocedare, retrocedări
  sk: reštitúcia, reštitúcií
  sl: denacionalizacija
  sv: återlämnande av egendom
  see: expropriation

company register:
  bg: търговски регистър, регистър на юридическите лица, справка за фирма, ТР
  cs: obchodní rejstřík, rejstřík firem, ARES, živnostenský rejstřík, výpis z rejstříku
  da: virksomhedsregister, CVR, selskabsregister, selskabsregistre, virksomhedsregistre
  de: Handelsregister, Unternehmensregister, Firmenbuch, Handelsregisterauszug, Firmenregister, Gewerberegister
  el: εμπορικό μητρώο, ΓΕΜΗ, μητρώο επιχειρήσεων
  en: company register, commercial register, business register, companies house, company registry, trade register
  es: registro mercantil, registro de empresas
  et: äriregister, ettevõtteregister, registrikaart
  fi: kaupparekisteri, yritysrekisteri, YTJ
  fr: registre du commerce, Kbis, registre des sociétés, RCS, extrait Kbis
  ga: clár cuideachtaí, an Oifig um Chlárú Cuideachtaí
  hr: sudski registar, poslovni registar, registar trgovačkih društava, izvadak iz registra, obrtni registar
  hu: cégjegyzék, cégnyilvántartás, cégjegyzékek
  it: registro delle imprese, visura camerale, registro imprese, ?visura, registro aziende, anagrafe delle imprese
  lt: juridinių asmenų registras, įmonių registras, JAR išrašas
  lv: uzņēmumu reģistrs, komercreģistrs, UR
  mt: reġistru tan-negozji, reġistru tal-kumpaniji, MBR
  nl: handelsregister, KvK-register, Kruispuntbank van Ondernemingen, bedrijvenregister
  pl: krajowy rejestr sądowy, KRS, rejestr przedsiębiorców, CEIDG, rejestr firm, odpis KRS
  pt: registo comercial, registo de empresas, certidão permanente, registo comercial online, conservatória comercial
  ro: registrul comerțului, ONRC, registru comerțului, certificat constatator
  sk: obchodný register, register právnických osôb, orsr, živnostenský register, výpis z registra
  sl: poslovni register, sodni register, AJPES, AJPES register, izpis iz registra
  sv: företagsregister, bolagsregister, Bolagsverket
  see: company, legal form, beneficial owner, company registration, business directory, company number
  broader: public register
  see cs: justice.cz
  see el: ΓΕΜΗ αριθμός, στοιχεία εταιρείας
  see es: CIF de empresa, denominación social
  see et: ettevõtte registreerimise
  see fr: infogreffe
  see mt: iftaħ kumpanija
  see pt: empresa na hora

legal form:
  bg: правна форма
  cs: právní forma
  da: selskabsform
  de: Rechtsform
  el: νομική μορφή
  en: legal form, company type
  es: forma jurídica
  et: õiguslik vorm
  fi: yhtiömuoto, yhtiömuodon
  fr: forme juridique, statut juridique
  ga: foirm dhlíthiúil
  hr: pravni oblik
  hu: társasági forma
  it: forma giuridica
  lt: teisinė forma
  lv: juridiskā forma
  mt: forma legali
  nl: rechtsvorm
  pl: forma prawna
  pt: forma jurídica
  ro: formă juridică, formă de organizare
  sk: právna forma
  sl: pravna oblika
  sv: företagsform
  see: company register, company law, legal entity, limited company, company, company registration, joint-stock company, articles of association
  see bg: регистрация на ООД
  see cs: společnost s ručením
  see de: Handelsrecht, GmbH gründen
  see es: autónomo o sociedad
  see fr: SAS
  see hr: društvo s ograničenom, jednostavno društvo
  see it: ragione sociale
  see lt: MB, mažoji bendrija
  see lv: sabiedrība ar ierobežotu
  see pt: unipessoal, estatutos
  see ro: PFA sau SRL, act constitutiv
  see sk: spoločnosť s ručením
  see sl: družba z omejeno

company law:
  bg: дружествено право
  cs: obchodní právo
  da: selskabsret
  de: Gesellschaftsrecht
  el: εταιρικό δίκαιο
  en: company law
  es: derecho de sociedades
  et: äriõigus, äriõigused
  fi: yhtiöoikeus, yhtiöoikeuden
  fr: droit des sociétés
  ga: dlí cuideachtaí
  hr: pravo društava
  hu: társasági jog
  it: diritto societario
  lt: bendrovių teisė
  lv: komerctiesības
  mt: liġi tal-kumpaniji
  nl: vennootschapsrecht
  pl: prawo spółek
  pt: direito das sociedades
  ro: dreptul societăților
  sk: obchodné právo
  sl: pravo družb
  sv: bolagsrätt
  see: legal form, legal entity, company registration, limited company, joint-stock company, articles of association
  broader: law

legal entity:
  bg: юридическо лице
  cs: právnická osoba
  da: juridisk person
  de: juristische Person
  el: νομικό πρόσωπο
  en: legal entity
  es: persona jurídica
  et: juriidiline isik
  fi: oikeushenkilö
  fr: personne morale
  ga: eintiteas dlíthiúil
  hr: pravna osoba
  hu: jogi személy
  it: persona giuridica
  lt: juridinis asmuo
  lv: juridiska persona
  mt: entità legali
  nl: rechtspersoon
  pl: osoba prawna
  pt: pessoa coletiva
  ro: persoană juridică
  sk: právnická osoba
  sl: pravna oseba
  sv: juridisk person
  see: legal form, company law, company registration, limited company, joint-stock company

company registration:
  bg: регистрация на фирма, учредяване на фирма
  cs: založení firmy
  da: virksomhedsregistrering
  de: Handelsregistereintragung
  el: σύσταση εταιρείας
  en: register a company, company registration
  es: constitución de sociedades
  et: ettevõtte registreerimine
  fi: yrityksen rekisteröinti
  fr: immatriculation d'entreprise
  ga: clárú cuideachta
  hr: osnivanje tvrtke
  hu: cégbejegyzés
  it: costituzione di società
  lt: įmonės registracija, įmonės steigimas
  lv: uzņēmuma reģistrācija, firmas reģistrācija, uzņēmuma dibināšana
  mt: reġistrazzjoni ta' kumpanija
  nl: bedrijf inschrijven
  pl: założenie spółki
  pt: constituição de empresa
  ro: înregistrare firmă
  sk: založenie firmy
  sl: ustanovitev podjetja
  sv: företagsregistrering
  see: company register, legal form, startup, company law, legal entity, limited company, joint-stock company

debt enforcement:
  bg: принудително изпълнение, запор
  cs: exekuční, exekuce
  da: tvangsfuldbyrdelse
  de: Zwangsvollstreckung, Pfändung, Vollstreckungen
  el: αναγκαστική εκτέλεση, κατάσχεση
  en: debt enforcement, seizure
  es: ejecución judicial, embargo
  et: täitemenetlus, sundtäitmine, arestimine, sundtäitmise, arestimise
  fi: ulosotto
  fr: saisie
  ga: forfheidhmiú fiachais
  hr: ovrha
  hu: végrehajtás, letiltás
  it: pignoramento, esecuzione forzata
  lt: priverstinis vykdymas, areštas turtui, turto areštas
  lv: piespiedu izpilde, arests mantai, piespiedu izpilžu
  mt: infurzar tad-dejn
  nl: beslaglegging
  pl: egzekucja komornicza, egzekucja
  pt: penhora
  ro: executare silită, poprire, popriri, executări silite
  sk: exekučný, exekúcia, exekúcií
  sl: izvršba, rubež
  sv: utmätning, löneutmätning
  see: debt, bailiff, foreclosure, debt collection, insolvency, court, debtor, receivables
  see da: fogedret
  see es: procurador
  see fi: ulosottovelka
  see hr: blokada računa, FINA ovrha
  see hu: ingatlanárverés
  see it: cartella esattoriale
  see pt: execução fiscal

bailiff:
  bg: съдебен изпълнител, ЧСИ, съдебни изпълнители
  cs: exekutor
  da: foged
  de: Gerichtsvollzieher
  el: δικαστικός επιμελητής
  en: bailiff
  es: agente judicial
  et: kohtutäitur
  fi: ulosottomies, ulosottomiehen
  fr: huissier, commissaire de justice, huissier de justice
  ga: báille
  hr: javni ovršitelj
  hu: bírósági végrehajtó, végrehajtó
  it: ufficiale giudiziario
  lt: antstolis
  lv: tiesu izpildītājs
  mt: marixxall tal-qorti
  nl: deurwaarder, gerechtsdeurwaarder
  pl: komornik, komornicy
  pt: agente de execução
  ro: executor judecătoresc, ?executor, executori judecătorești
  sk: exekútor
  sl: izvršitelj
  sv: Kronofogden
  see: debt enforcement, foreclosure, debt collection

evidence:
  bg: доказателство
  cs: důkaz
  da: bevis, bevismateriale
  de: Beweis, ?Nachweis
  el: αποδεικτικό στοιχείο
  en: evidence, proof
  es: prueba judicial
  et: tõend, tõendid
  fi: todiste, todistelu
  fr: preuve
  ga: fianaise
  hr: dokaz
  hu: bizonyíték, bizonyítékok, bizonyítás
  it: prova giudiziaria, ?prove
  lt: įrodymas
  lv: pierādījums
  mt: evidenza
  nl: bewijs, bewijzen, bewijsstuk
  pl: dowód sądowy
  pt: prova judicial, ?provas
  ro: probă judiciară, ?probe, dovadă, dovezi
  sk: dôkaz
  sl: dokaz
  sv: bevis, bevisning, bevismaterial
  see: court, digital forensics, witness, expert witness
  see bg: експертиза
  see el: αποδείξεις και μάρτυρες, πραγματογνωμοσύνη
  see es: peritaje
  see it: perizie giudiziarie
  see pt: peritagem
  see ro: expertize judiciare

witness:
  bg: свидетел
  cs: svědek, svědci, svědku, svědectví
  da: vidne
  de: Zeuge
  el: μάρτυρας
  en: witness
  es: testigo, testimonio
  et: tunnistaja
  fi: todistaja
  fr: témoin, témoignage
  ga: finné
  hr: svjedok, svjedoci
  hu: tanú, tanúk
  it: testimone
  lt: liudytojas
  lv: liecinieks
  mt: xhud
  nl: getuige
  pl: świadek, świadka, świadkowie
  pt: testemunha
  ro: martor
  sk: svedok, svedkovia, svedectvo
  sl: priča
  sv: vittne
  see: evidence, expert witness

expert witness:
  bg: вещо лице
  cs: soudní znalec, znalec
  da: skønsmand, skønsmænd
  de: Sachverständiger, Gutachter, Gerichtssachverständige, Gerichtsgutachter
  el: πραγματογνώμονας
  en: expert witness, court expert
  es: perito judicial
  et: kohtuekspert, kohtueksperdi
  fi: asiantuntijatodistaja
  fr: expert judiciaire
  ga: finné saineolach
  hr: sudski vještak, vještak
  hu: igazságügyi szakértő
  it: perito del tribunale, consulente tecnico d'ufficio
  lt: teismo ekspertas
  lv: tiesu eksperts
  mt: espert tal-qorti
  nl: gerechtsdeskundige
  pl: biegły sądowy, biegły, biegli
  pt: perito judicial
  ro: expert judiciar
  sk: súdny znalec
  sl: sodni izvedenec, izvedenec, izvedenca
  sv: sakkunnigvittne
  see: evidence, witness

victim support:
  bg: подкрепа на жертви
  cs: pomoc obětem
  da: offerrådgivning
  de: Opferhilfe, Opferschutz
  el: υποστήριξη θυμάτων
  en: victim support, victim help
  es: ayuda a víctimas, atención a víctimas
  et: ohvriabi
  fi: rikosuhripäivystys, uhrien tuki, rikosuhripäivystyksen
  fr: aide aux victimes
  ga: tacaíocht d'íospartaigh
  hr: podrška žrtvama
  hu: áldozatsegítés
  it: assistenza alle vittime, aiuto alle vittime
  lt: pagalba nukentėjusiesiems
  lv: atbalsts cietušajiem
  mt: appoġġ għall-vittmi
  nl: slachtofferhulp
  pl: pomoc ofiarom przestępstw
  pt: apoio à vítima
  ro: sprijin pentru victime, ajutor pentru victime
  sk: pomoc obetiam
  sl: pomoč žrtvam
  sv: brottsofferstöd, brottsofferjour
  see: crime, domestic violence, crime victim
  see pt: APAV

crime victim:
  bg: жертва на престъпление, жертва, пострадал
  cs: oběť trestného činu, oběť
  da: kriminalitetsoffer
  de: Kriminalitätsopfer, Viktimisierung
  el: θύμα εγκλήματος, θύματα
  en: victims of crime, crime victim, ?victim, victimisation
  es: víctima de delito, ?víctima, víctimas de delitos, victimización
  et: kuriteoohver
  fi: rikoksen uhri
  fr: victime d'infraction, victimes, victimation
  ga: íospartach coireachta
  hr: žrtva kaznenog djela, žrtva, oštećenik, žrtava, oštećenici
  hu: bűncselekmény áldozata
  it: vittime di reato, ?vittima
  lt: nusikaltimo auka
  lv: noziegumā cietušais
  mt: vittma ta' reat
  nl: slachtoffer van misdrijf, slachtofferschap
  pl: pokrzywdzony, ofiara, ofiary przestępstw, poszkodowany, pokrzywdzeni
  pt: vítimas de crime, ?vítima
  ro: victimele infracțiunilor, ?victime
  sk: obeť trestného činu, obeť
  sl: žrtev kaznivega dejanja, žrtev, žrtve, oškodovanec, oškodovanca
  sv: brottsoffer
  see: victim support

criminal investigation:
  bg: разследване, следствие, разследвам
  cs: vyšetřování
  da: efterforskning, efterforske
  de: Ermittlung, ?ermitteln
  el: έρευνα εγκλήματος, ανάκριση, αστυνομική έρευνα
  en: criminal investigation, ?investigation, police investigation
  es: investigación criminal, investigación penal, investigación policial
  et: uurimine, uurimise
  fi: rikostutkinta, esitutkinta, tutkia rikos
  fr: enquête judiciaire, enquête de police
  ga: imscrúdú coiriúil
  hr: kriminalistička istraga, istraga, policijska istraga
  hu: nyomozás, nyomozni
  it: indagine penale, indagini di polizia, ?indagini
  lt: ikiteisminis tyrimas
  lv: kriminālizmeklēšana, izmeklēšana
  mt: investigazzjoni kriminali
  nl: opsporing, opsporingsonderzoek, strafrechtelijk onderzoek
  pl: śledztwo, dochodzenie, śledczy
  pt: investigação criminal, inquérito judicial, inquérito policial
  ro: anchetă penală, urmărire penală, anchete
  sk: vyšetrovanie
  sl: kriminalistična preiskava, preiskava
  sv: brottsutredning, förundersökning, utreda brott, spaning
  see: police, law enforcement, criminal police, arrest, crime, criminal law, public prosecutor
  see bg: следовател, детектив
  see cs: trestní stíhání, detektiv, vyšetřovatel
  see en: arrest warrant
  see fr: enquêteur
  see hr: detektiv, istražitelj
  see hu: nyomozó
  see nl: rechercheur
  see pl: detektyw
  see sk: trestné stíhanie, detektív, vyšetrovateľ
  see sl: detektiv, kriminalist
  broader: law enforcement

arrest:
  bg: арест, арестуван
  cs: zatčení
  da: anholdelse
  de: Festnahme, verhaftet, Verhaftung
  el: σύλληψη
  en: arrest, arrested
  es: detención policial, detenidos, detenciones
  et: vahistamine, vahistamise
  fi: pidätys, pidätetty, pidätyksen
  fr: arrestation
  ga: gabháil, gabhála
  hr: uhićenje
  hu: letartóztatás, letartóztatott
  it: arresto, arresti, arrestati
  lt: suėmimas
  lv: arests
  mt: arrest
  nl: arrestatie, arresteren, aanhouding
  pl: aresztowanie, zatrzymani
  pt: detenção, detido, detenções
  ro: arestare, arestări
  sk: zatknutie
  sl: aretacija
  sv: gripande, anhållen
  see: criminal investigation, criminal police, law enforcement
  see fr: garde à vue

law enforcement:
  bg: правоприлагане
  cs: vymáhání práva
  da: retshåndhævelse
  de: Strafverfolgung
  el: επιβολή του νόμου
  en: law enforcement
  es: aplicación de la ley
  et: õiguskaitse
  fi: lainvalvonta
  fr: services répressifs
  ga: forfheidhmiú an dlí
  hr: provedba zakona
  hu: bűnüldözés
  it: attività di contrasto
  lt: teisėsauga
  lv: tiesībaizsardzība
  mt: infurzar tal-liġi
  nl: rechtshandhaving
  pl: organy ścigania
  pt: aplicação da lei
  ro: aplicarea legii
  sk: presadzovanie práva
  sl: kazenski pregon
  sv: brottsbekämpning
  see: criminal investigation, arrest, criminal police

organised crime:
  bg: организирана престъпност, мафия
  cs: organizovaný zločin, mafie
  da: organiseret kriminalitet
  de: organisierte Kriminalität, Mafia
  el: οργανωμένο έγκλημα, μαφία
  en: organised crime, organized crime, mafia
  es: crimen organizado, mafia
  et: organiseeritud kuritegevus
  fi: järjestäytynyt rikollisuus
  fr: criminalité organisée, mafia
  ga: coireacht eagraithe
  hr: organizirani kriminal, mafija
  hu: szervezett bűnözés
  it: criminalità organizzata, mafia, clan mafioso
  lt: organizuotas nusikalstamumas
  lv: organizētā noziedzība
  mt: kriminalità organizzata
  nl: georganiseerde misdaad, ondermijning
  pl: przestępczość zorganizowana, mafia
  pt: crime organizado, máfia
  ro: crimă organizată, mafie
  sk: organizovaný zločin, mafia, mafií
  sl: organizirani kriminal, mafija
  sv: organiserad brottslighet
  see: crime, money laundering, drug trafficking, human trafficking, criminal gang, mafia
  broader: crime
  see en: drug dealer
  see it: camorra
  see pt: traficante
  see ro: DIICOT

drug trafficking:
  bg: трафик на наркотици
  cs: obchod s drogami
  da: narkohandel, narkotikakriminalitet
  de: Drogenhandel
  el: διακίνηση ναρκωτικών
  en: drug trafficking
  es: narcotráfico, tráfico de drogas
  et: narkokuritegevus
  fi: huumekauppa, huumausainerikos, huumausainerikoksen
  fr: trafic de drogue, trafic de stupéfiants
  ga: gáinneáil ar dhrugaí
  hr: trgovina drogom
  hu: kábítószer-kereskedelem, kábítószer-kereskedelmi
  it: narcotraffico, spaccio di droga, spaccio
  lt: prekyba narkotikais
  lv: narkotiku tirdzniecība
  mt: traffikar tad-droga
  nl: drugshandel
  pl: handel narkotykami
  pt: tráfico de droga
  ro: trafic de droguri
  sk: obchod s drogami
  sl: trgovina z drogami
  sv: narkotikahandel, narkotikabrott
  see: organised crime, drug offence, human trafficking, criminal gang
  broader: drug offence

human trafficking:
  bg: трафик на хора
  cs: obchod s lidmi
  da: menneskehandel
  de: Menschenhandel
  el: εμπορία ανθρώπων, trafficking
  en: human trafficking
  es: trata de personas, ?trata, trata de seres humanos
  et: inimkaubandus
  fi: ihmiskauppa
  fr: traite des êtres humains, traite humaine
  ga: gáinneáil ar dhaoine
  hr: trgovanje ljudima
  hu: emberkereskedelem, emberkereskedelmi
  it: tratta di esseri umani
  lt: prekyba žmonėmis
  lv: cilvēktirdzniecība
  mt: traffikar tal-bnedmin
  nl: mensenhandel
  pl: handel ludźmi
  pt: tráfico de seres humanos, tráfico humano
  ro: trafic de persoane, trafic de carne vie
  sk: obchodovanie s ľuďmi
  sl: trgovina z ljudmi
  sv: människohandel
  see: organised crime, drug trafficking, criminal gang
  broader: organised crime

violent crime:
  bg: насилствено престъпление
  cs: násilná trestná činnost
  da: voldskriminalitet, ?vold
  de: Gewaltkriminalität, Gewalttat
  el: βίαιο έγκλημα
  en: violent crime, ?violence
  es: delito violento
  et: vägivallakuritegu
  fi: väkivaltarikos, ?väkivalta
  fr: crime violent
  ga: coir fhoréigneach
  hr: nasilni kriminal
  hu: erőszakos bűncselekmény, ?erőszak
  it: reato violento
  lt: smurtinis nusikaltimas
  lv: vardarbīgs noziegums
  mt: kriminalità vjolenti
  nl: geweldsmisdrijf, ?geweld
  pl: przestępstwo z użyciem przemocy
  pt: crime violento
  ro: infracțiune violentă, crime violente
  sk: násilná trestná činnosť
  sl: nasilna kriminaliteta
  sv: våldsbrott, ?våld
  see: crime, homicide, sexual violence, bodily harm, domestic violence, rape, sexual assault, shooting incident
  broader: crime
  see bg: убиец, убийци
  see cs: vrah, přepadení, vrazi
  see da: overfald
  see de: Schlägerei
  see es: asesino
  see hr: ubojica, napad nožem
  see hu: gyilkos, verekedés, késelés
  see pl: morderca, napad
  see pt: agressão
  see ro: agresiune
  see sk: vrah, prepadnutie
  see sl: morilec, morilca
  see sv: slagsmål

homicide:
  bg: убийство
  cs: vražda
  da: drab, mord
  de: Mord, Totschlag, Tötungsdelikt
  el: ανθρωποκτονία, δολοφονία, φόνος
  en: homicide, murder
  es: homicidio, asesinato
  et: tapmine, mõrv, tapmised
  fi: henkirikos, murha, tappo
  fr: homicide, meurtre
  ga: dúnbhású, dúnmharú, dúnmharaithe, dúnbhásaithe
  hr: ubojstvo
  hu: emberölés, gyilkosság
  it: omicidio, assassinio
  lt: nužudymas, žmogžudystė
  lv: slepkavība
  mt: omiċidju, qtil
  nl: moord, doodslag
  pl: zabójstwo, morderstwo
  pt: homicídio, assassinato
  ro: omor, omoruri
  sk: vražda
  sl: umor, uboj
  sv: mord
  see: violent crime, sexual violence, bodily harm, rape, sexual assault
  broader: violent crime

sexual violence:
  bg: сексуално насилие, изнасилване
  cs: sexuální násilí, znásilnění
  da: seksuel vold, voldtægt
  de: sexuelle Gewalt
  el: σεξουαλική βία, βιασμός
  en: sexual violence, sexual offence, rape
  es: agresión sexual, violación
  et: seksuaalvägivald, vägistamine, seksuaalvägivalla
  fi: seksuaalirikos
  fr: agression sexuelle, viol
  ga: foréigean gnéasach, éigniú, éignithe
  hr: seksualno nasilje, silovanje
  hu: szexuális erőszak
  it: violenza sessuale, stupro
  lt: seksualinis smurtas, išžaginimas
  lv: seksuāla vardarbība, izvarošana
  mt: vjolenza sesswali, stupru
  nl: seksueel geweld
  pl: przemoc seksualna, gwałt
  pt: violência sexual, violação, abuso sexual, estupro
  ro: violență sexuală, viol
  sk: sexuálne násilie, znásilnenie
  sl: spolno nasilje, posilstvo
  sv: sexualbrott
  see: violent crime, sexual assault, homicide, bodily harm, rape
  broader: violent crime

vandalism:
  bg: вандализъм, вандал
  cs: vandalismus, vandal, ničení majetku
  da: hærværk
  de: Vandalismus, Sachbeschädigung
  el: βανδαλισμός
  en: vandalism, criminal damage, vandalised
  es: vandalismo, destrozos
  et: vandalism
  fi: ilkivalta, vahingonteko, ilkivallan
  fr: vandalisme, ?dégradations
  ga: loitiméireacht
  hr: vandalizam, vandali, uništavanje imovine
  hu: vandalizmus, rongálás
  it: vandalismo, danneggiamenti
  lt: vandalizmas
  lv: vandālisms
  mt: vandaliżmu
  nl: vandalisme, vernieling
  pl: wandalizm, wandal, zniszczenie mienia
  pt: vandalismo, estragos
  ro: vandalism, vandalizare, distrugere de bunuri
  sk: vandalizmus, vandal, ničenie majetku
  sl: vandalizem, vandali, uničevanje lastnine
  sv: skadegörelse, vandalism
  see: crime, public safety, graffiti
  broader: crime

graffiti:
  bg: графити
  cs: graffiti
  da: graffiti
  de: Graffiti
  el: γκράφιτι, γκράφιτι στους τοίχους
  en: graffiti
  es: grafiti, pintadas, grafitis
  et: grafiti
  fi: graffiti, graffidin
  fr: graffiti, ?tag
  ga: graifítí
  hr: grafiti
  hu: graffiti
  it: graffiti, scritte sui muri
  lt: grafičiai
  lv: grafiti
  mt: graffiti
  nl: graffiti
  pl: graffiti
  pt: grafíti, graffiti
  ro: graffiti, grafitti
  sk: graffiti
  sl: grafiti
  sv: klotter
  see: vandalism, street art, mural

juvenile justice:
  bg: детско правосъдие
  cs: soudnictví nad mládeží
  da: ungdomsstrafferet
  de: Jugendstrafrecht
  el: δικαιοσύνη ανηλίκων
  en: juvenile justice
  es: justicia juvenil
  et: alaealiste õigusemõistmine
  fi: nuorisorikosoikeus
  fr: justice des mineurs
  ga: ceartas óige
  hr: maloljetničko pravosuđe
  hu: fiatalkorúak igazságszolgáltatása
  it: giustizia minorile
  lt: nepilnamečių justicija
  lv: nepilngadīgo justīcija
  mt: ġustizzja tal-minorenni
  nl: jeugdstrafrecht
  pl: postępowanie w sprawach nieletnich
  pt: justiça juvenil
  ro: justiție juvenilă
  sk: súdnictvo pre mladistvých
  sl: mladoletniško pravosodje
  sv: ungdomsstraffrätt
  see: crime, young people, youth crime, juvenile court, young offender institution
  broader: criminal law

youth crime:
  bg: престъпност на непълнолетни, детска престъпност
  cs: kriminalita mládeže
  da: ungdomskriminalitet
  de: Jugendkriminalität, jugendliche Straftäter
  el: παραβατικότητα ανηλίκων
  en: youth crime, juvenile delinquency
  es: delincuencia juvenil
  et: noorte kuritegevus, alaealiste õigusrikkumised
  fi: nuorisorikollisuus, nuorisorikollisuuden
  fr: délinquance juvénile
  ga: coireacht óige
  hr: maloljetnička delinkvencija
  hu: fiatalkorúak bűnözése, fiatalkorú elkövető
  it: delinquenza minorile
  lt: nepilnamečių nusikalstamumas
  lv: nepilngadīgo noziedzība
  mt: delinkwenza taż-żgħażagħ
  nl: jeugdcriminaliteit
  pl: przestępczość nieletnich
  pt: delinquência juvenil
  ro: delincvență juvenilă
  sk: kriminalita mládeže
  sl: mladoletniško prestopništvo, mladinska kriminaliteta
  sv: ungdomsbrottslighet, ungdomsbrott
  see: juvenile justice, crime, young people
  broader: crime

automated decision:
  bg: автоматизирано вземане на решения
  cs: automatizované rozhodování
  da: automatisk afgørelse
  de: automatisierte Entscheidung
  el: αυτοματοποιημένη λήψη αποφάσεων
  en: automated decision, automated decision-making
  es: decisión automatizada
  et: automatiseeritud otsus, automatiseeritud otsused
  fi: automaattinen päätöksenteko
  fr: décision automatisée
  ga: cinneadh uathoibrithe
  hr: automatizirano donošenje odluka
  hu: automatizált döntéshozatal
  it: decisione automatizzata
  lt: automatizuotas sprendimas
  lv: automatizēts lēmums
  mt: deċiżjoni awtomatizzata
  nl: geautomatiseerde besluitvorming
  pl: zautomatyzowane podejmowanie decyzji
  pt: decisão automatizada
  ro: decizie automatizată
  sk: automatizované rozhodovanie
  sl: avtomatizirano odločanje
  sv: automatiserat beslut
  see: algorithm, AI regulation, GDPR, profiling

profiling:
  bg: профилиране
  cs: profilování
  da: profilering
  de: Profiling
  el: κατάρτιση προφίλ
  en: ?profiling
  es: elaboración de perfiles
  et: profileerimine, profiilianalüüs, profileerimise, profiilianalüüsi
  fi: profilointi, profiloinnin
  fr: profilage
  ga: próifíliú, próifílithe
  hr: izrada profila
  hu: profilalkotás
  it: profilazione
  lt: profiliavimas
  lv: profilēšana
  mt: tfassil ta' profili
  nl: profilering
  pl: profilowanie
  pt: definição de perfis
  ro: creare de profiluri
  sk: profilovanie
  sl: oblikovanje profilov
  sv: profilering
  see: automated decision

privacy by design:
  bg: защита на данните на етапа на проектирането
  cs: záměrná ochrana osobních údajů
  da: databeskyttelse gennem design
  de: Datenschutz durch Technikgestaltung, Privacy by Design
  el: προστασία δεδομένων από τον σχεδιασμό
  en: privacy by design
  es: protección de datos desde el diseño
  et: lõimitud andmekaitse
  fi: sisäänrakennettu tietosuoja
  fr: protection des données dès la conception
  ga: cosaint sonraí trí dhearadh
  hr: tehnička i integrirana zaštita podataka
  hu: beépített adatvédelem
  it: protezione dei dati fin dalla progettazione
  lt: pritaikytoji duomenų apsauga
  lv: integrēta datu aizsardzība
  mt: protezzjoni tad-data mid-disinn
  nl: gegevensbescherming door ontwerp, privacy by design
  pl: ochrona danych w fazie projektowania
  pt: proteção de dados desde a conceção
  ro: protecția datelor începând cu momentul conceperii
  sk: špecificky navrhnutá ochrana údajov
  sl: vgrajeno varstvo podatkov
  sv: inbyggt dataskydd
  see: data protection, privacy-enhancing technology, data minimisation
  see en: privacy by default
  broader: data protection

data minimisation:
  bg: свеждане на данните до минимум
  cs: minimalizace údajů
  da: dataminimering
  de: Datensparsamkeit, Datenminimierung
  el: ελαχιστοποίηση δεδομένων
  en: data minimisation
  es: minimización de datos
  et: minimaalsuse põhimõte
  fi: tietojen minimointi
  fr: minimisation des données
  ga: íoslaghdú sonraí
  hr: smanjenje količine podataka
  hu: adattakarékosság
  it: minimizzazione dei dati
  lt: duomenų kiekio mažinimas
  lv: datu minimizēšana
  mt: minimizzazzjoni tad-data
  nl: dataminimalisatie
  pl: minimalizacja danych
  pt: minimização dos dados
  ro: minimizarea datelor
  sk: minimalizácia údajov
  sl: najmanjši obseg podatkov
  sv: uppgiftsminimering
  see: privacy by design
  broader: data protection

jurisdiction:
  bg: юрисдикция, компетентен съд
  cs: jurisdikce, soudní příslušnost
  da: værneting, jurisdiktion
  de: Gerichtsstand, Rechtsraum
  el: δικαιοδοσία
  en: jurisdiction
  es: jurisdicción
  et: jurisdiktsioon, kohtualluvus
  fi: lainkäyttövalta, oikeuspaikka, lainkäyttövallan, toimivalta
  fr: compétence judiciaire
  ga: dlínse
  hr: nadležnost suda, jurisdikcija
  hu: joghatóság, illetékesség
  it: foro competente, giurisdizione
  lt: jurisdikcija
  lv: jurisdikcija
  mt: ġurisdizzjoni
  nl: rechtsbevoegdheid, bevoegde rechter
  pl: jurysdykcja
  pt: jurisdição, foro competente
  ro: jurisdicție
  sk: jurisdikcia, jurisdikcií
  sl: sodna pristojnost, jurisdikcija
  sv: jurisdiktion, domsrätt
  see: contract, extraterritorial access, applicable law

applicable law:
  bg: приложимо право
  cs: rozhodné právo
  da: lovvalg
  de: anwendbares Recht
  el: εφαρμοστέο δίκαιο
  en: applicable law, governing law
  es: ley aplicable, derecho aplicable
  et: kohaldatav õigus
  fi: sovellettava laki
  fr: droit applicable, loi applicable
  ga: dlí is infheidhme
  hr: mjerodavno pravo
  hu: alkalmazandó jog
  it: legge applicabile
  lt: taikytina teisė
  lv: piemērojamie tiesību akti
  mt: liġi applikabbli
  nl: toepasselijk recht
  pl: prawo właściwe
  pt: lei aplicável
  ro: legea aplicabilă
  sk: rozhodné právo
  sl: veljavno pravo
  sv: tillämplig lag
  see: jurisdiction

lawful interception:
  bg: законно прихващане, подслушване
  cs: odposlech, odposlechu
  da: aflytning
  de: Telekommunikationsüberwachung, Abhören
  el: νόμιμη συνακρόαση, παρακολούθηση επικοινωνιών, υποκλοπή
  en: lawful interception, wiretapping, communications surveillance
  es: interceptación legal, escuchas telefónicas
  et: pealtkuulamine, pealtkuulamise
  fi: telekuuntelu, televalvonta
  fr: interception légale, écoutes téléphoniques
  ga: idircheapadh dleathach, faireachas cumarsáide
  hr: zakonito presretanje, prisluškivanje
  hu: törvényes lehallgatás, lehallgatás
  it: intercettazione legale, intercettazioni telefoniche
  lt: teisėtas perėmimas, pasiklausymas
  lv: likumīga pārtveršana, noklausīšanās
  mt: interċettazzjoni legali, sorveljanza tal-komunikazzjoni
  nl: aftappen, telefoontap
  pl: podsłuch, kontrola operacyjna
  pt: interceção legal, escutas telefónicas
  ro: interceptare legală, interceptarea comunicațiilor
  sk: odpočúvanie, zákonné odpočúvanie
  sl: zakonito prestrezanje, prisluškovanje
  sv: hemlig avlyssning, avlyssning
  see: privacy, criminal investigation, mass surveillance, telecommunications data retention
  see et: sideandmete säilitamise

mass surveillance:
  bg: масово наблюдение
  cs: hromadné sledování
  da: masseovervågning
  de: Massenüberwachung
  el: μαζική παρακολούθηση
  en: mass surveillance
  es: vigilancia masiva
  et: massjälgimine
  fi: massavalvonta
  fr: surveillance de masse
  ga: ollfhaireachas
  hr: masovni nadzor
  hu: tömeges megfigyelés
  it: sorveglianza di massa
  lt: masinis sekimas
  lv: masveida novērošana
  mt: sorveljanza tal-massa
  nl: massasurveillance
  pl: inwigilacja
  pt: vigilância em massa
  ro: supraveghere în masă
  sk: hromadné sledovanie
  sl: množični nadzor
  sv: massövervakning
  see: lawful interception, telecommunications data retention

telecommunications data retention:
  bg: съхраняване на трафични данни
  cs: uchovávání provozních údajů
  da: logningspligt
  de: Vorratsdatenspeicherung
  el: διατήρηση δεδομένων επικοινωνιών
  en: telecommunications data retention
  es: conservación de datos de tráfico
  et: sideandmete säilitamine
  fi: teletunnistetietojen säilyttäminen
  fr: conservation des données de connexion
  ga: coinneáil sonraí cumarsáide
  hr: zadržavanje prometnih podataka
  hu: hírközlési adatmegőrzés
  it: conservazione dei dati di traffico
  lt: ryšių duomenų saugojimas
  lv: saglabājamie dati
  mt: żamma tad-data tat-traffiku
  nl: bewaarplicht telecomgegevens
  pl: retencja danych telekomunikacyjnych
  pt: conservação de metadados
  ro: păstrarea datelor de trafic
  sk: uchovávanie prevádzkových údajov
  sl: hramba prometnih podatkov
  sv: lagring av trafikuppgifter
  see: lawful interception, mass surveillance

legal tech:
  bg: правни технологии
  cs: legal tech
  da: legal tech
  de: Legal Tech
  el: νομική τεχνολογία
  en: legal tech, legal software
  es: tecnología jurídica, software jurídico
  et: õigustehnoloogia
  fi: oikeusteknologia
  fr: legaltech, logiciel juridique
  ga: teicneolaíocht dlí
  hr: pravna tehnologija
  hu: jogi technológia
  it: tecnologia legale
  lt: teisės technologijos
  lv: juridiskās tehnoloģijas
  mt: teknoloġija legali
  nl: legaltech, juridische software
  pl: legaltech, oprogramowanie prawnicze
  pt: tecnologia jurídica
  ro: tehnologie juridică
  sk: legaltech, právny softvér
  sl: pravna tehnologija
  sv: juridisk teknik, legal tech
  see: legal information, court, e-justice
  see et: e-toimik

e-justice:
  bg: електронно правосъдие
  cs: elektronická justice, eJustice
  da: digital retsforvaltning
  de: elektronischer Rechtsverkehr, E-Justiz
  el: ηλεκτρονική δικαιοσύνη
  en: e-justice
  es: justicia digital
  et: e-õigusemõistmine, e-õigusemõistmise
  fi: sähköinen oikeudenhoito
  fr: justice numérique
  ga: ríomhcheartas, ríomhcheartais
  hr: e-pravosuđe
  hu: e-igazságszolgáltatás
  it: giustizia digitale, processo telematico
  lt: e. teisingumas
  lv: e-tiesiskums
  mt: ġustizzja elettronika
  nl: e-justitie
  pl: e-sąd
  pt: justiça eletrónica
  ro: justiție electronică
  sk: elektronická justícia
  sl: e-pravosodje
  sv: e-juridik
  see: legal tech
  broader: legal tech

model contract:
  bg: примерен договор, типов договор, образец на договор, образци на договори, бланка договор
  cs: vzorová smlouva, vzor smlouvy, vzory smluv
  da: standardkontrakt, kontraktskabelon, skabelon til kontrakt, standardaftale
  de: Mustervertrag, Vertragsvorlage, Vertragsmuster
  el: υπόδειγμα σύμβασης, πρότυπη σύμβαση
  en: model contract, contract template, standard clauses, sample contract
  es: modelo de contrato, contrato tipo, plantilla de contrato
  et: näidisleping, tüüpleping, lepingu põhi
  fi: mallisopimus, sopimuspohja, valmis sopimus, mallisopimuksen
  fr: contrat type, modèle de contrat, clauses types
  ga: conradh samhlach, teimpléad conartha
  hr: ogledni ugovor, predložak ugovora, primjer ugovora, obrazac ugovora
  hu: szerződésminta, mintaszerződés, szerződés sablon
  it: modello di contratto, contratto tipo, fac simile contratto, bozza di contratto
  lt: pavyzdinė sutartis, sutarties šablonas
  lv: parauglīgums, līguma paraugs
  mt: mudell ta' kuntratt
  nl: modelcontract, voorbeeldcontract, modelovereenkomst, contractsjabloon
  pl: wzór umowy, umowa wzorcowa
  pt: contrato-tipo, minuta de contrato, modelo de contrato, ?minutas
  ro: model de contract, contract-cadru model, modele de contracte, contract tip
  sk: vzorová zmluva, vzor zmluvy
  sl: vzorčna pogodba, vzorec pogodbe, vzorci pogodb
  sv: avtalsmall, standardavtal, mallar för avtal, kontraktsmall
  see: contract
  see bg: правни образци
  see cs: vzor dokumentu
  see de: Musterformular, Musterbrief
  see fr: modèle de bail
  see hu: iratminta
  see nl: voorbeeldbrief, modelbrief, voorbeeldbrieven
  see pl: wzór pisma, wzory dokumentów
  see sk: vzor dokumentu
  see sl: vzorec dokumenta
  broader: contract

international law:
  bg: международно право
  cs: mezinárodní právo
  da: folkeret
  de: Völkerrecht, internationales Recht
  el: διεθνές δίκαιο
  en: international law
  es: derecho internacional
  et: rahvusvaheline õigus
  fi: kansainvälinen oikeus
  fr: droit international
  ga: dlí idirnáisiúnta
  hr: međunarodno pravo
  hu: nemzetközi jog
  it: diritto internazionale
  lt: tarptautinė teisė
  lv: starptautiskās tiesības
  mt: liġi internazzjonali
  nl: internationaal recht, volkenrecht
  pl: prawo międzynarodowe
  pt: direito internacional
  ro: drept internațional
  sk: medzinárodné právo
  sl: mednarodno pravo
  sv: folkrätt, internationell rätt
  see: foreign affairs, law, United Nations, treaty
  broader: law

treaty:
  bg: международен договор, международни договори
  cs: mezinárodní smlouva
  da: international traktat
  de: Staatsvertrag, Abkommen
  el: διεθνής συνθήκη, διεθνείς συμβάσεις
  en: treaty, international agreement, ?convention
  es: tratado internacional, ?tratados, ?tratado
  et: välisleping
  fi: valtiosopimus, valtiosopimuksen
  fr: ?traité, convention internationale, ?traités, traité international
  ga: conradh idirnáisiúnta
  hr: međunarodni ugovor
  hu: nemzetközi szerződés
  it: trattato internazionale, ?trattati
  lt: tarptautinė sutartis
  lv: starptautisks līgums
  mt: trattat
  nl: verdrag
  pl: umowa międzynarodowa, traktat
  pt: tratado internacional, ?tratados
  ro: tratat internațional, ?tratate
  sk: medzinárodná zmluva, zmluvy medzi štátmi
  sl: mednarodna pogodba
  sv: fördrag
  see: international law, United Nations

judicial cooperation:
  bg: съдебно сътрудничество
  cs: justiční spolupráce
  da: retligt samarbejde
  de: justizielle Zusammenarbeit
  el: δικαστική συνεργασία
  en: judicial cooperation
  es: cooperación judicial
  et: õigusalane koostöö
  fi: oikeudellinen yhteistyö
  fr: coopération judiciaire
  ga: comhar breithiúnach
  hr: pravosudna suradnja
  hu: igazságügyi együttműködés
  it: cooperazione giudiziaria
  lt: teisminis bendradarbiavimas
  lv: tiesu iestāžu sadarbība
  mt: kooperazzjoni ġudizzjarja
  nl: justitiële samenwerking
  pl: współpraca sądowa
  pt: cooperação judiciária
  ro: cooperare judiciară
  sk: justičná spolupráca
  sl: pravosodno sodelovanje
  sv: rättsligt samarbete
  see: criminal investigation, court, European arrest warrant, extradition

European arrest warrant:
  bg: европейска заповед за арест
  cs: evropský zatykač
  da: europæisk arrestordre
  de: europäischer Haftbefehl
  el: ευρωπαϊκό ένταλμα σύλληψης
  en: European arrest warrant
  es: orden europea de detención
  et: Euroopa vahistamismäärus
  fi: eurooppalainen pidätysmääräys
  fr: mandat d'arrêt européen
  ga: barántas gabhála Eorpach
  hr: europski uhidbeni nalog
  hu: európai elfogatóparancs
  it: mandato d'arresto europeo
  lt: Europos arešto orderis
  lv: Eiropas apcietināšanas orderis
  mt: mandat ta' arrest Ewropew
  nl: Europees aanhoudingsbevel
  pl: europejski nakaz aresztowania
  pt: mandado de detenção europeu
  ro: mandat european de arestare
  sk: európsky zatýkací rozkaz
  sl: evropski nalog za prijetje
  sv: europeisk arresteringsorder
  see: judicial cooperation, extradition
  broader: judicial cooperation

extradition:
  bg: екстрадиция
  cs: vydání osob, extradice
  da: udlevering
  de: ?Auslieferung, Auslieferungsersuchen
  el: έκδοση υπόπτων
  en: extradition
  es: extradición
  et: väljaandmine, väljaandmise
  fi: luovuttaminen rikoksesta
  fr: extradition
  ga: eiseachadadh
  hr: izručenje
  hu: kiadatás
  it: estradizione
  lt: ekstradicija
  lv: izdošana
  mt: estradizzjoni
  nl: uitlevering
  pl: ekstradycja
  pt: extradição
  ro: extrădare
  sk: vydávanie osôb
  sl: izročitev, izročitve
  sv: utlämning för brott
  see: judicial cooperation, European arrest warrant
  broader: judicial cooperation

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
  broader: law

tax law:
  bg: данъчно право, данъчно законодателство
  cs: daňové právo, daňové zákony
  da: skatteret, skattelovgivning
  de: Steuerrecht, Abgabenordnung
  el: φορολογικό δίκαιο, φορολογική νομοθεσία
  en: tax law, tax legislation, tax code
  es: derecho tributario, derecho fiscal
  et: maksuõigus, maksuseadused, maksuõigused, maksuseadus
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
  broader: law

building regulations:
  bg: строителни норми, строително право
  cs: stavební zákon, stavební předpisy
  da: bygningsreglement, byggelov, BR18, byggeregler
  de: Baurecht, Bauordnung, Bauvorschriften
  el: οικοδομικός κανονισμός, ΝΟΚ
  en: building regulations, building code, construction law
  es: normativa de edificación, código técnico de la edificación
  et: ehitusseadustik, ehitusnormid
  fi: rakentamismääräykset, rakentamislaki, rakennusmääräykset, rakennusjärjestys, rakentamislain, rakennusjärjestyksen
  fr: règles de construction, code de la construction
  ga: rialacháin tógála, cód tógála
  hr: građevinski propisi, zakon o gradnji
  hu: építésügyi előírások, építési jog, építési szabályzat
  it: regolamento edilizio, normativa edilizia, norme edilizie
  lt: statybos reglamentas, statybos teisė
  lv: būvnormatīvi, būvnormatīvs, būvniecības likums, apbūves noteikumi
  mt: regolamenti tal-bini
  nl: bouwregelgeving, bouwbesluit, bouwvoorschriften, bouwregels
  pl: prawo budowlane, przepisy budowlane, warunki techniczne budynków
  pt: regulamento da construção, legislação da construção
  ro: reglementări în construcții, legea construcțiilor
  sk: stavebný zákon, stavebné predpisy
  sl: gradbeni predpisi, gradbeni zakon
  sv: byggregler, byggnormer, plan- och bygglagen, BBR, Boverkets byggregler, PBL
  see: building permit, construction, zoning plan, illegal building
  broader: law
  see el: πολεοδομική νομοθεσία
  see fr: droit de l'urbanisme

road traffic law:
  bg: закон за движението по пътищата, правила за движение, ЗДвП, правилник за движение
  cs: pravidla silničního provozu, zákon o silničním provozu, dopravní předpisy
  da: færdselsloven, færdselsregler, færdselsregel, trafikregler
  de: Straßenverkehrsordnung, StVO, Verkehrsrecht, Verkehrsregeln, Verkehrsregel
  el: κώδικας οδικής κυκλοφορίας, ΚΟΚ
  en: road traffic law, highway code, traffic rules
  es: código de circulación, normas de tráfico, reglamento de circulación
  et: liiklusseadus, liiklusreeglid, liikluseeskiri, liiklusseadused, liikluseeskirja
  fi: tieliikennelaki, liikennesäännöt, tieliikennelain
  fr: code de la route, règles de circulation
  ga: rialacha an bhóthair, dlí tráchta
  hr: zakon o sigurnosti prometa, prometna pravila, prometni propisi
  hu: közlekedési szabályok, KRESZ
  it: codice della strada, norme di circolazione, regole della strada, codice stradale
  lt: kelių eismo taisyklės, KET
  lv: ceļu satiksmes noteikumi, CSN
  mt: kodiċi tat-traffiku, regoli tat-traffiku
  nl: verkeersregels, wegenverkeerswet, verkeersreglement
  pl: kodeks drogowy, prawo o ruchu drogowym, przepisy ruchu drogowego, przepisy drogowe
  pt: código da estrada, regras de trânsito, código de trânsito
  ro: codul rutier, reguli de circulație, legea circulației
  sk: pravidlá cestnej premávky, zákon o cestnej premávke, dopravné predpisy
  sl: cestnoprometni predpisi, zakon o pravilih cestnega prometa, CPP, prometni predpisi
  sv: trafikregler, trafikförordningen, trafikregel
  see: traffic offence, road safety, driving licence, penalty points
  broader: law

patient rights:
  bg: права на пациента
  cs: práva pacientů
  da: patientrettigheder
  de: Patientenrechte
  el: δικαιώματα ασθενών
  en: patient rights
  es: derechos del paciente
  et: patsiendi õigused
  fi: potilaan oikeudet
  fr: droits des patients
  ga: cearta othar
  hr: prava pacijenata
  hu: betegjogok
  it: diritti del paziente
  lt: paciento teisės, pacientų teisės
  lv: pacienta tiesības, pacientu tiesības
  mt: drittijiet tal-pazjent
  nl: patiëntenrechten
  pl: prawa pacjenta
  pt: direitos dos doentes, direitos dos utentes, direitos dos pacientes
  ro: drepturile pacientului
  sk: práva pacienta
  sl: pacientove pravice, pravice pacientov
  sv: patienträttigheter, patientlagen
  see: patient, consumer protection, living will, informed consent, medical error
  see da: patientklage
  see fi: potilasasiavastaava
  see fr: secret médical

informed consent:
  bg: информирано съгласие
  cs: informovaný souhlas
  da: informeret samtykke
  de: informierte Einwilligung
  el: ενημερωμένη συγκατάθεση
  en: informed consent
  es: consentimiento informado
  et: patsiendi nõusolek
  fi: tietoon perustuva suostumus
  fr: consentement éclairé
  ga: toiliú feasach
  hr: informirani pristanak
  hu: tájékoztatáson alapuló beleegyezés
  it: consenso informato
  lt: informuoto asmens sutikimas
  lv: informētā piekrišana
  mt: kunsens infurmat
  nl: geïnformeerde toestemming
  pl: świadoma zgoda
  pt: consentimento informado
  ro: consimțământ informat
  sk: informovaný súhlas
  sl: privolitev po pojasnilu
  sv: informerat samtycke
  see: patient rights, living will
  broader: consent

right to repair:
  bg: право на ремонт
  cs: právo na opravu
  da: ret til reparation
  de: Recht auf Reparatur
  el: δικαίωμα επισκευής
  en: right to repair
  es: derecho a reparar
  et: õigus parandamisele
  fi: oikeus korjaukseen
  fr: droit à la réparation
  ga: ceart chun deisiúcháin
  hr: pravo na popravak
  hu: javításhoz való jog
  it: diritto alla riparazione
  lt: teisė į taisymą
  lv: tiesības uz remontu
  mt: dritt għat-tiswija
  nl: recht op reparatie
  pl: prawo do naprawy
  pt: direito à reparação
  ro: dreptul la reparare
  sk: právo na opravu
  sl: pravica do popravila
  sv: rätt till reparation
  see: repair, consumer protection, circular economy, repairability
  broader: consumer protection

repairability:
  bg: ремонтопригодност
  cs: opravitelnost
  da: reparerbarhed
  de: Reparierbarkeit
  el: επισκευασιμότητα
  en: repairability
  es: reparabilidad
  et: parandatavus
  fi: korjattavuus, korjattavuuden
  fr: indice de réparabilité, réparabilité
  ga: indeisitheacht
  hr: popravljivost
  hu: javíthatóság
  it: riparabilità
  lt: pataisomumas
  lv: remontējamība
  mt: riparabbiltà
  nl: repareerbaarheid
  pl: naprawialność
  pt: reparabilidade
  ro: reparabilitate
  sk: opraviteľnosť
  sl: popravljivost
  sv: reparerbarhet
  see: right to repair

database right:
  bg: право върху база данни
  cs: právo pořizovatele databáze
  da: databaseret
  de: Datenbankrecht, Datenbankherstellerrecht
  el: δικαίωμα βάσης δεδομένων
  en: database right, sui generis right
  es: derecho sui géneris, derecho sobre bases de datos
  et: andmebaasi tegija õigused
  fi: tietokantasuoja
  fr: droit des bases de données, droit sui generis
  ga: ceart bunachar sonraí
  hr: pravo proizvođača baze podataka
  hu: adatbázisjog
  it: diritto sulle banche dati
  lt: duomenų bazių teisės
  lv: datubāzes tiesības
  mt: dritt tad-databases
  nl: databankrecht, databankenrecht
  pl: prawo do baz danych
  pt: direito sobre bases de dados
  ro: dreptul asupra bazelor de date
  sk: právo výrobcu databázy
  sl: pravica izdelovalca podatkovne baze
  sv: databasskydd, katalogskydd
  see: copyright, data mining, text and data mining
  see en: text and data mining exception
  broader: intellectual property

text and data mining:
  bg: извличане на текст и данни
  cs: vytěžování textů a dat
  da: tekst- og datamining
  de: Text- und Data-Mining
  el: εξόρυξη κειμένων και δεδομένων
  en: text and data mining
  es: minería de textos y datos
  et: teksti- ja andmekaeve
  fi: tekstin- ja tiedonlouhinta
  fr: fouille de textes et de données
  ga: mianadóireacht téacs agus sonraí
  hr: rudarenje teksta i podataka
  hu: szöveg- és adatbányászat
  it: estrazione di testo e di dati
  lt: teksto ir duomenų gavyba
  lv: tekstizrace un datizrace
  mt: estrazzjoni ta' test u data
  nl: tekst- en datamining
  pl: eksploracja tekstów i danych
  pt: prospeção de textos e dados
  ro: extragere de text și date
  sk: vyťažovanie textov a dát
  sl: besedilno in podatkovno rudarjenje
  sv: text- och datautvinning
  see: data mining, database right, copyright
  broader: text mining

image rights:
  bg: право на образ
  cs: právo na podobu
  da: ret til eget billede
  de: Recht am eigenen Bild, Bildrechte
  el: δικαίωμα στην εικόνα
  en: image rights
  es: derecho a la propia imagen
  et: õigus oma kujutisele
  fi: oikeus omaan kuvaan
  fr: droit à l'image
  ga: cearta íomhá
  hr: pravo na vlastitu sliku
  hu: képmáshoz való jog
  it: diritto all'immagine
  lt: teisė į atvaizdą
  lv: tiesības uz savu attēlu
  mt: dritt għall-immaġni
  nl: portretrecht, beeldrechten
  pl: prawo do wizerunku
  pt: direito à imagem
  ro: dreptul la imagine
  sk: právo na podobu
  sl: pravica do lastne podobe
  sv: rätten till egen bild
  see: copyright, privacy, defamation, personality rights
  see es: derecho al honor
  broader: personality rights

defamation:
  bg: клевета
  cs: pomluva
  da: injurier
  de: Verleumdung, üble Nachrede
  el: συκοφαντική δυσφήμιση
  en: defamation, libel
  es: difamación, calumnia
  et: laim
  fi: kunnianloukkaus, kunnianloukkauksen
  fr: diffamation
  ga: clúmhilleadh
  hr: kleveta
  hu: rágalmazás
  it: diffamazione
  lt: šmeižtas
  lv: neslavas celšana
  mt: malafama
  nl: smaad, laster
  pl: zniesławienie
  pt: difamação
  ro: defăimare
  sk: ohováranie
  sl: obrekovanje
  sv: förtal
  see: image rights, personality rights

personality rights:
  bg: защита на личността
  cs: ochrana osobnosti
  da: personlighedsret
  de: Persönlichkeitsrecht
  el: δικαίωμα προσωπικότητας
  en: personality rights
  es: derechos de la personalidad
  et: isiklikud õigused
  fi: persoonallisuusoikeudet
  fr: droits de la personnalité
  ga: cearta pearsantachta
  hr: prava osobnosti
  hu: személyiségi jog
  it: diritti della personalità
  lt: asmeninės neturtinės teisės
  lv: personības tiesības
  mt: drittijiet tal-personalità
  nl: persoonlijkheidsrechten
  pl: ochrona dóbr osobistych
  pt: direitos de personalidade
  ro: drepturile personalității
  sk: ochrana osobnosti
  sl: osebnostne pravice
  sv: personlighetsskydd
  see: image rights, defamation

legal notice:
  bg: правна информация за сайта
  cs: tiráž, právní upozornění, impressum
  da: juridisk meddelelse
  de: Impressum, rechtlicher Hinweis
  el: νομική ανακοίνωση
  en: legal notice, ?imprint
  es: aviso legal
  et: õigusteade, õigusteated
  fi: oikeudellinen huomautus
  fr: mentions légales, mentions obligatoires
  ga: fógra dlí
  hr: pravna napomena, impresum, impressum
  hu: jogi nyilatkozat, impresszum, impresszumok
  it: note legali, avviso legale
  lt: teisinis pranešimas
  lv: juridisks paziņojums
  mt: avviż legali
  nl: juridische kennisgeving, colofon
  pl: nota prawna, zastrzeżenia prawne, impressum
  pt: aviso legal
  ro: aviz juridic
  sk: právne upozornenie, tiráž, impressum
  sl: pravno obvestilo, kolofon, impressum
  sv: rättsligt meddelande
  see: liability, terms of use, disclaimer

disclaimer:
  bg: отказ от отговорност
  cs: vyloučení odpovědnosti
  da: ansvarsfraskrivelse
  de: Haftungsausschluss
  el: αποποίηση ευθύνης
  en: disclaimer
  es: exención de responsabilidad
  et: vastutusest loobumine
  fi: vastuuvapauslauseke
  fr: clause de non-responsabilité
  ga: séanadh
  hr: odricanje od odgovornosti
  hu: felelősségkizárás
  it: esclusione di responsabilità
  lt: atsakomybės apribojimas
  lv: atruna
  mt: ċaħda ta' responsabbiltà
  nl: disclaimer
  pl: wyłączenie odpowiedzialności
  pt: declaração de exoneração de responsabilidade
  ro: declinarea responsabilității
  sk: vylúčenie zodpovednosti
  sl: izjava o omejitvi odgovornosti
  sv: ansvarsfriskrivning
  see: legal notice

regulatory sandbox:
  bg: регулаторен пясъчник, регулаторна лаборатория
  cs: regulační sandbox, regulační pískoviště
  da: regulatorisk sandkasse
  de: Reallabor, regulatorische Sandbox
  el: ρυθμιστικό δοκιμαστήριο
  en: regulatory sandbox, AI sandbox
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
  see de: Experimentierklausel
  see en: experimentation clause

data ethics:
  bg: етика на данните, цифрова етика
  cs: datová etika, digitální etika
  da: digital etik, etisk databrug
  de: Datenethik, digitale Ethik
  el: ηθική δεδομένων, ψηφιακή ηθική
  en: data ethics, digital ethics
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
  see en: ethics committee

telecommunications law:
  bg: закон за електронните съобщения
  cs: zákon o elektronických komunikacích
  da: telelovgivning
  de: Telekommunikationsrecht
  el: δίκαιο τηλεπικοινωνιών
  en: telecommunications law
  es: derecho de las telecomunicaciones
  et: elektroonilise side seadus
  fi: viestintäoikeus, sähköisen viestinnän laki, viestintäoikeuden
  fr: droit des télécommunications
  ga: dlí teileachumarsáide
  hr: zakon o elektroničkim komunikacijama
  hu: hírközlési jog
  it: diritto delle comunicazioni
  lt: elektroninių ryšių įstatymas
  lv: elektronisko sakaru likums
  mt: liġi tat-telekomunikazzjoni
  nl: telecommunicatierecht
  pl: prawo telekomunikacyjne, prawo komunikacji elektronicznej
  pt: direito das telecomunicações
  ro: dreptul telecomunicațiilor
  sk: telekomunikačné právo
  sl: zakon o elektronskih komunikacijah
  sv: telekommunikationsrätt
  see: telecom regulator, media law, IT law, ePrivacy, law
  see de: TDDDG
  see es: LSSI
  broader: law

media law:
  bg: медийно право
  cs: mediální právo
  da: medieret
  de: Medienrecht
  el: δίκαιο των μέσων
  en: media law
  es: ley de medios
  et: meediaõigus, meediaõigused
  fi: mediaoikeus
  fr: droit des médias
  ga: dlí na meán
  hr: medijsko pravo
  hu: médiajog
  it: diritto dei media
  lt: žiniasklaidos teisė
  lv: mediju tiesības
  mt: liġi tal-midja
  nl: mediarecht
  pl: prawo mediów
  pt: direito da comunicação social
  ro: dreptul mass-media
  sk: mediálne právo
  sl: medijsko pravo
  sv: medierätt
  see: telecommunications law, ePrivacy, IT law
  broader: law

IT law:
  bg: ИТ право
  cs: právo informačních technologií
  da: it-ret
  de: IT-Recht
  el: δίκαιο πληροφορικής
  en: IT law
  es: derecho informático
  et: IT-õigus
  fi: IT-oikeus
  fr: droit du numérique
  ga: dlí teicneolaíochta faisnéise
  hr: informatičko pravo
  hu: informatikai jog
  it: diritto informatico
  lt: informacinių technologijų teisė
  lv: IT tiesības
  mt: liġi tal-IT
  nl: ICT-recht
  pl: prawo informatyczne
  pt: direito da informática
  ro: dreptul tehnologiei informației
  sk: právo informačných technológií
  sl: informacijsko pravo
  sv: it-rätt
  see: telecommunications law, media law, ePrivacy
  broader: law

ePrivacy:
  bg: ePrivacy
  cs: ePrivacy
  da: ePrivacy
  de: ePrivacy
  el: ePrivacy
  en: ePrivacy
  es: ePrivacy
  et: ePrivacy
  fi: ePrivacy
  fr: ePrivacy
  ga: ePrivacy
  hr: ePrivacy
  hu: ePrivacy
  it: ePrivacy
  lt: ePrivacy
  lv: ePrivacy
  mt: ePrivacy
  nl: ePrivacy
  pl: ePrivacy
  pt: ePrivacy
  ro: ePrivacy
  sk: ePrivacy
  sl: ePrivacy
  sv: ePrivacy
  see: telecommunications law, media law, IT law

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
  broader: data processor

open source licence:
  bg: лиценз за отворен код
  cs: licence open source
  da: open source-licens
  de: Open-Source-Lizenz
  el: άδεια ανοικτού κώδικα
  en: open source licence, open source license
  es: licencia de código abierto, licencia de software libre
  et: avatud lähtekoodi litsents
  fi: avoimen lähdekoodin lisenssi
  fr: licence open source, licence logicielle libre
  ga: ceadúnas foinse oscailte
  hr: licencija otvorenog koda
  hu: nyílt forráskódú licenc
  it: licenza open source
  lt: atvirojo kodo licencija
  lv: atvērtā koda licence
  mt: liċenzja ta' sors miftuħ
  nl: opensourcelicentie
  pl: licencja open source, licencja otwartego oprogramowania
  pt: licença de código aberto
  ro: licență open source
  sk: licencia open source
  sl: odprtokodna licenca
  sv: öppen källkodslicens
  see: open source software, software licence, GPL, EUPL, open licence
  see de: Copyleft
  broader: open licence

GPL:
  bg: GPL
  cs: GPL
  da: GPL
  de: GPL
  el: GPL
  en: GPL, GNU General Public License
  es: GPL
  et: GPL
  fi: GPL
  fr: ?GPL
  ga: GPL
  hr: GPL
  hu: GPL
  it: ?GPL
  lt: GPL
  lv: GPL
  mt: GPL
  nl: GPL
  pl: GPL
  pt: ?GPL
  ro: ?GPL
  sk: GPL
  sl: GPL
  sv: GPL
  see: open source licence, EUPL
  broader: open source licence

EUPL:
  bg: EUPL
  cs: EUPL
  da: EUPL
  de: EUPL
  el: EUPL
  en: EUPL, European Union Public Licence
  es: EUPL
  et: EUPL
  fi: EUPL
  fr: EUPL
  ga: EUPL
  hr: EUPL
  hu: EUPL
  it: EUPL
  lt: EUPL
  lv: EUPL
  mt: EUPL
  nl: EUPL
  pl: EUPL
  pt: EUPL
  ro: EUPL
  sk: EUPL
  sl: EUPL
  sv: EUPL
  see: open source licence, GPL
  broader: open source licence

open data law:
  bg: директива за отворените данни
  cs: směrnice o otevřených datech
  da: Open Data-direktivet, PSI-loven
  de: Open-Data-Gesetz, Open-Data-Richtlinie, Datennutzungsgesetz, PSI-Richtlinie
  el: οδηγία για τα ανοικτά δεδομένα, νόμος ανοικτών δεδομένων
  en: open data law, Open Data Directive, PSI directive
  es: ley de datos abiertos, directiva de datos abiertos, ley de reutilización
  et: avaandmete direktiiv
  fi: avoimen datan direktiivi
  fr: directive open data, directive PSI
  ga: treoir maidir le sonraí oscailte
  hr: direktiva o otvorenim podacima
  hu: nyílt adatokról szóló irányelv, közadat-újrahasznosítási törvény
  it: direttiva sui dati aperti, direttiva PSI
  lt: atvirųjų duomenų direktyva
  lv: atvērto datu direktīva
  mt: direttiva dwar id-data miftuħa
  nl: opendatarichtlijn, Wet hergebruik overheidsinformatie
  pl: dyrektywa o otwartych danych, ustawa o otwartych danych
  pt: diretiva dados abertos, lei dos dados abertos
  ro: directiva privind datele deschise, legea datelor deschise
  sk: smernica o otvorených dátach
  sl: direktiva o odprtih podatkih
  sv: öppna data-lagen, öppna data-direktivet
  see: open data, data reuse, transparency, freedom of information
  see bg: повторно използване на обществена информация
  see fr: loi pour une République numérique
  broader: law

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
  fr: acte européen d'accessibilité
  ga: an Gníomh Eorpach um Inrochtaineacht
  hr: Europski akt o pristupačnosti
  hu: európai akadálymentesítési jogszabály
  it: atto europeo sull'accessibilità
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
  see fr: loi handicap
  see it: legge Stanca
  broader: law

public demonstration:
  bg: демонстрация, протест, митинг, шествие
  cs: demonstrace, protest, shromáždění, demonstrant
  da: demonstration, protest, demonstrere
  de: Demonstration, ?Versammlung, Kundgebung, Protest, demonstrieren, ?Demos
  el: διαδήλωση, διαμαρτυρία, συγκέντρωση διαμαρτυρίας, πορεία, διαμαρτυρίες
  en: public demonstration, protest, public assembly, ?demonstration, ?rally
  es: manifestación, protesta, concentración pública, manifestaciones, ?concentraciones
  et: meeleavaldus, protest, meeleavaldused, miiting, protesti
  fi: mielenosoitus, protesti, mielenosoitukset, marssi, osoittaa mieltä
  fr: manifestation de rue, manifestation revendicative, ?contestation, manif, cortège
  ga: agóid, léirsiú, agóidí, mórshiúl, léirsithe
  hr: prosvjed, javno okupljanje, prosvjedovati, demonstracije
  hu: tüntetés, tüntetni, tiltakozás, felvonulás
  it: corteo di protesta, protesta, manifestazione di protesta, cortei
  lt: protestas, mitingas, demonstracija
  lv: protests, piketi, demonstrācija
  mt: protesta, dimostrazzjoni pubblika
  nl: demonstratie, betoging, protest, protesteren, demonstreren, manifestatie
  pl: zgromadzenie publiczne, manifestacja, protest, demonstracja, ?marsz, zgromadzenia
  pt: protesto, manifestação, manifestações
  ro: protest, miting, manifestație, mitinguri, protestatari, manifestații
  sk: protest, demonštrácia, verejné zhromaždenie, demonštrant, demonštrácií
  sl: protest, javni shod, demonstracije, shod
  sv: demonstration, protest, allmän sammankomst, demonstrera, protestera
  see: public safety, fundamental rights, freedom of assembly
  see cs: demonstrace v Praze

freedom of assembly:
  bg: свобода на събранията
  cs: svoboda shromažďování
  da: forsamlingsfrihed
  de: Versammlungsfreiheit
  el: ελευθερία του συνέρχεσθαι
  en: freedom of assembly
  es: libertad de reunión
  et: kogunemisvabadus
  fi: kokoontumisvapaus
  fr: liberté de réunion
  ga: saoirse tionóil
  hr: sloboda okupljanja
  hu: gyülekezési jog
  it: libertà di riunione
  lt: susirinkimų laisvė
  lv: pulcēšanās brīvība
  mt: libertà ta' laqgħa
  nl: vrijheid van vergadering
  pl: wolność zgromadzeń
  pt: liberdade de reunião
  ro: libertatea întrunirilor
  sk: sloboda zhromažďovania
  sl: svoboda zbiranja
  sv: mötesfrihet
  see: public demonstration, freedom of expression
  broader: fundamental rights

European Court of Justice:
  bg: Съд на Европейския съюз, СЕС
  cs: Soudní dvůr EU
  da: EU-Domstolen
  de: Europäischer Gerichtshof, EuGH
  el: Δικαστήριο της ΕΕ
  en: European Court of Justice, CJEU
  es: Tribunal de Justicia de la UE, TJUE
  et: Euroopa Kohus
  fi: EU-tuomioistuin, EU-tuomioistuimen
  fr: Cour de justice de l'UE, CJUE
  ga: Cúirt Bhreithiúnais an Aontais
  hr: Sud Europske unije
  hu: Európai Bíróság
  it: Corte di giustizia UE
  lt: Europos Sąjungos Teisingumo Teismas
  lv: Eiropas Savienības Tiesa
  mt: Qorti tal-Ġustizzja tal-UE
  nl: Europees Hof van Justitie
  pl: Trybunał Sprawiedliwości UE, TSUE
  pt: Tribunal de Justiça da UE
  ro: Curtea de Justiție a UE
  sk: Súdny dvor EÚ
  sl: Sodišče EU
  sv: EU-domstolen
  see: court, EU law, supreme court, constitutional court, European Court of Human Rights
  see pl: Trybunał
  broader: court

supreme court:
  bg: Върховен касационен съд
  cs: nejvyšší soud
  da: højesteret
  de: Bundesgerichtshof, Oberster Gerichtshof
  el: Άρειος Πάγος
  en: supreme court
  es: Tribunal Supremo
  et: Riigikohus
  fi: korkein oikeus
  fr: Cour de cassation
  ga: an Chúirt Uachtarach
  hr: Vrhovni sud
  hu: Kúria
  it: Corte di cassazione
  lt: Aukščiausiasis Teismas
  lv: Augstākā tiesa
  mt: Qorti Suprema
  nl: Hoge Raad, Hof van Cassatie
  pl: Sąd Najwyższy
  pt: Supremo Tribunal
  ro: Înalta Curte de Casație
  sk: Najvyšší súd
  sl: Vrhovno sodišče
  sv: Högsta domstolen
  see: European Court of Justice, court, European Court of Human Rights, constitutional court
  broader: court

constitutional court:
  bg: Конституционен съд
  cs: ústavní soud
  da: forfatningsdomstol
  de: Bundesverfassungsgericht, Verfassungsgericht
  el: συνταγματικό δικαστήριο
  en: constitutional court
  es: Tribunal Constitucional
  et: konstitutsioonikohus
  fi: perustuslakituomioistuin
  fr: Conseil constitutionnel
  ga: cúirt bhunreachtúil
  hr: Ustavni sud
  hu: Alkotmánybíróság
  it: Corte costituzionale
  lt: Konstitucinis Teismas
  lv: Satversmes tiesa
  mt: Qorti Kostituzzjonali
  nl: Grondwettelijk Hof
  pl: Trybunał Konstytucyjny, TK
  pt: Tribunal Constitucional
  ro: Curtea Constituțională
  sk: Ústavný súd
  sl: Ustavno sodišče
  sv: författningsdomstol
  see: European Court of Justice, court, European Court of Human Rights, supreme court
  broader: court

European Court of Human Rights:
  bg: Европейски съд по правата на човека, ЕСПЧ
  cs: Evropský soud pro lidská práva, ESLP
  da: Menneskerettighedsdomstolen
  de: Europäischer Gerichtshof für Menschenrechte, EGMR
  el: ΕΔΔΑ
  en: European Court of Human Rights, ECtHR
  es: TEDH
  et: Euroopa Inimõiguste Kohus
  fi: Euroopan ihmisoikeustuomioistuin
  fr: CEDH
  ga: Cúirt Eorpach um Chearta an Duine
  hr: Europski sud za ljudska prava
  hu: Emberi Jogok Európai Bírósága
  it: Corte EDU
  lt: Europos Žmogaus Teisių Teismas
  lv: Eiropas Cilvēktiesību tiesa
  mt: QEDB
  nl: EHRM
  pl: Europejski Trybunał Praw Człowieka
  pt: TEDH
  ro: CEDO
  sk: ESĽP
  sl: ESČP
  sv: Europadomstolen
  see: European Court of Justice, constitutional court, supreme court
  broader: court

employee data protection:
  bg: защита на данните на служителите
  cs: ochrana údajů zaměstnanců
  da: databeskyttelse i ansættelsesforhold
  de: Beschäftigtendatenschutz, Mitarbeiterdatenschutz
  el: προστασία δεδομένων εργαζομένων
  en: employee data protection, workplace privacy
  es: protección de datos de los empleados
  et: töötajate andmete kaitse
  fi: työelämän tietosuoja
  fr: protection des données des salariés
  ga: cosaint sonraí fostaithe
  hr: zaštita podataka zaposlenika
  hu: munkavállalói adatvédelem
  it: protezione dei dati dei lavoratori
  lt: darbuotojų duomenų apsauga
  lv: darbinieku datu aizsardzība
  mt: protezzjoni tad-data tal-impjegati
  nl: privacy op de werkvloer
  pl: ochrona danych pracowników
  pt: proteção de dados dos trabalhadores
  ro: protecția datelor angajaților
  sk: ochrana údajov zamestnancov
  sl: varstvo podatkov zaposlenih
  sv: dataskydd i arbetslivet
  see: data protection, labour law, employee monitoring
  see da: medarbejderdata
  broader: data protection

employee monitoring:
  bg: наблюдение на служителите
  cs: sledování zaměstnanců
  da: overvågning af medarbejdere
  de: Mitarbeiterüberwachung
  el: παρακολούθηση εργαζομένων
  en: employee monitoring
  es: vigilancia laboral
  et: töötajate jälgimine, töötajate jälgimise
  fi: työntekijöiden valvonta
  fr: surveillance des salariés
  ga: faireachán ar fhostaithe
  hr: nadzor zaposlenika
  hu: munkavállalók megfigyelése
  it: controllo a distanza dei lavoratori
  lt: darbuotojų stebėsena
  lv: darbinieku novērošana
  mt: monitoraġġ tal-impjegati
  nl: personeelsvolgsysteem
  pl: monitoring pracowników
  pt: monitorização de trabalhadores
  ro: monitorizarea angajaților
  sk: monitorovanie zamestnancov
  sl: nadzor zaposlenih
  sv: övervakning av anställda
  see: employee data protection

data protection fine:
  bg: санкция за нарушение на защитата на данните
  cs: pokuta za porušení GDPR
  da: GDPR-bøde
  de: DSGVO-Bußgeld
  el: πρόστιμο για παραβίαση δεδομένων, πρόστιμο GDPR
  en: data protection fine, GDPR fine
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
  pl: kara RODO
  pt: coima RGPD
  ro: amendă GDPR
  sk: pokuta GDPR
  sl: globa GDPR
  sv: GDPR-böter, GDPR-sanktionsavgift
  see: GDPR, data breach, punishment
  see de: Datenschutzverstoß
  see en: privacy violation
  see pl: naruszenie RODO
  broader: monetary fine

copy protection:
  bg: защита срещу копиране
  cs: ochrana proti kopírování
  da: kopibeskyttelse
  de: Kopierschutz, digitale Rechteverwaltung, DRM, DRM-Schutz
  el: προστασία από αντιγραφή
  en: copy protection, digital rights management, DRM
  es: protección anticopia, gestión de derechos digitales
  et: kopeerimiskaitse
  fi: kopiosuojaus, kopiosuojauksen
  fr: protection contre la copie, gestion des droits numériques
  ga: cosaint ar chóipeáil
  hr: zaštita od kopiranja
  hu: másolásvédelem, másolásvédelmi
  it: protezione dalla copia, gestione dei diritti digitali
  lt: apsauga nuo kopijavimo
  lv: aizsardzība pret kopēšanu
  mt: protezzjoni kontra l-ikkupjar
  nl: kopieerbeveiliging, rechtenbeheer
  pl: ochrona przed kopiowaniem
  pt: proteção contra cópia, gestão de direitos digitais
  ro: protecție la copiere
  sk: ochrana proti kopírovaniu
  sl: zaščita pred kopiranjem
  sv: kopieringsskydd
  see: copyright, counterfeit, watermark

watermark:
  bg: воден знак
  cs: vodoznak
  da: vandmærke
  de: Wasserzeichen
  el: υδατογράφημα
  en: watermark
  es: marca de agua
  et: vesimärk, vesimärgi
  fi: vesileima
  fr: filigrane
  ga: comhartha uisce
  hr: vodeni žig
  hu: vízjel
  it: filigrana
  lt: vandenženklis
  lv: ūdenszīme
  mt: watermark
  nl: watermerk
  pl: znak wodny
  pt: marca de água
  ro: filigran
  sk: vodoznak
  sl: vodni žig
  sv: vattenstämpel
  see: copy protection

works council:
  bg: работнически съвет, представители на работниците
  cs: podniková rada, rada zaměstnanců
  da: samarbejdsudvalg
  de: Personalrat, Betriebsräte, Betriebsrat
  el: συμβούλιο εργαζομένων
  en: works council, employee representation, staff committee
  es: comité de empresa, representantes de los trabajadores
  et: töönõukogu, töötajate usaldusisik
  fi: yritysneuvosto
  fr: comité social et économique, comité d'entreprise, représentants du personnel, CSE, délégué du personnel
  ga: comhairle oibreacha, ionadaíocht fostaithe
  hr: radničko vijeće
  hu: üzemi tanács
  it: consiglio aziendale, rappresentanza sindacale unitaria, RSU, RSU aziendale, rappresentante dei lavoratori
  lt: darbo taryba
  lv: darbinieku pārstāvji, uzņēmuma padome
  mt: kunsill tax-xogħlijiet
  nl: ondernemingsraad
  pl: rada pracowników, rada zakładowa
  pt: comissão de trabalhadores, comissões de trabalhadores
  ro: reprezentanții salariaților, comitet de întreprindere
  sk: zamestnanecká rada
  sl: svet delavcev
  sv: företagsråd
  see: labour law, trade union
  see da: tillidsrepræsentant
  see de: Mitbestimmung
  see es: delegado sindical, elecciones sindicales
  see fi: yhteistoiminta, luottamusmies, luottamusmiehen
  see fr: élections professionnelles
  see it: RLS
  see nl: medezeggenschap
  see pt: delegado sindical
  see sv: medbestämmande
