# Certification: certificates, standards, audits, labels, conformity, quality, sovereignty.

certification:
  bg: сертифициране, сертификация, сертификат, удостоверение за качество
  cs: certifikace, certifikát, osvědčení, certifikovaný, atest, certifikátu
  da: certificering, certifikat, certificeret, attest
  de: Zertifizierung, Zertifikat, zertifiziert, Bescheinigung, zertifizieren
  el: πιστοποίηση, πιστοποιητικό, πιστοποιημένος
  en: certification, certificate, certified
  es: certificación, certificado, acreditar conocimientos, certificaciones
  et: sertifitseerimine, sertifikaat, sertifitseeritud, sertifitseerima, tunnistus, sertifitseerimise, sertifikaadi
  fi: sertifiointi, sertifikaatti, sertifioitu, sertifioida, todistus, sertifioinnin, sertifioidun
  fr: certification, certificat, certifié, certifier, certifiée
  ga: deimhniú, deimhniúchán, deimhnithe, teastas, teastais, deimhniúcháin
  hr: certifikacija, certifikat, certificiran, certificirati, potvrda kvalitete, atest
  hu: tanúsítás, tanúsítvány, tanúsított, tanúsítani, minősítés, igazolás
  it: certificazione, certificato, attestato
  lt: sertifikavimas, sertifikatas, sertifikuotas, pažymėjimas
  lv: sertifikācija, sertifikāts, sertificēts, apliecība
  mt: ċertifikazzjoni, ċertifikat, ċertifikati, iċċertifikat
  nl: certificering, certificaat, gecertificeerd, attest
  pl: certyfikacja, certyfikat, certyfikowany, atest, certyfikować, ?świadectwo
  pt: certificação, certificado, certificações
  ro: certificare, certificat, certificări, atestat
  sk: certifikácia, certifikát, osvedčenie, certifikovaný, atest, certifikácií
  sl: certificiranje, certifikat, potrdilo, certificirati, certificiran, spričevalo kakovosti
  sv: certifiering, certifikat, certifierad, intyg
  see: audit, conformity assessment, standard

standard:
  bg: стандарт, стандартизация, БДС, норма
  cs: norma, technická norma, normalizace, standard, ČSN, standardizace, norem
  da: standard, standardisering, norm
  de: Norm, Standard, Normung, Standardisierung, Industrienorm
  el: πρότυπο, τυποποίηση, τυποποιημένος
  en: standard, standards, standardisation, technical standard, ?norm
  es: norma técnica, estándar, normalización, norma UNE, estándares, norma ISO
  et: standard, standardimine, norm, standardid, EVS, standardimise
  fi: standardi, standardointi, normi, standardoinnin
  fr: norme, standard, normalisation, norme technique
  ga: caighdeán, caighdeánú, caighdeáin, NSAI, caighdeánaithe
  hr: norma, standard, normizacija, standardizacija
  hu: szabvány, szabványosítás, norma
  it: norma tecnica, standard, normazione, norma ISO, norma UNI
  lt: standartas, standartizacija, norma
  lv: standarts, standartizācija, norma, LVS
  mt: standard, standardizzazzjoni, standards, MCCAA
  nl: norm, standaard, normalisatie, standaardisatie
  pl: norma, standard, normalizacja, normatyw, standaryzacja
  pt: norma técnica, padrão técnico, normalização, norma ISO, ?padrões, ?norma
  ro: standard, standardizare, norme tehnice
  sk: norma, technická norma, štandard, normalizácia, STN, štandardizácia, normalizácií
  sl: standard, standardizacija, norma, normativ
  sv: standard, standardisering, norm
  see: certification, open standard

open standard:
  bg: отворен стандарт, отворени стандарти
  cs: otevřený standard, otevřené standardy
  da: åben standard, åbne standarder
  de: offener Standard, offene Standards
  el: ανοικτό πρότυπο, ανοικτά πρότυπα
  en: open standard, open standards, open specification
  es: estándar abierto, estándares abiertos
  et: avatud standard
  fi: avoin standardi, avoimet standardit
  fr: standard ouvert, standards ouverts, norme ouverte
  ga: caighdeán oscailte
  hr: otvoreni standard, otvoreni standardi, otvorena norma
  hu: nyílt szabvány
  it: standard aperto, standard aperti
  lt: atvirasis standartas, atviri standartai
  lv: atvērtais standarts, atvērti standarti
  mt: standard miftuħ
  nl: open standaard, open standaarden
  pl: otwarty standard, otwarte standardy
  pt: norma aberta, padrão aberto
  ro: standard deschis, standarde deschise
  sk: otvorený štandard, otvorené štandardy
  sl: odprti standard, odprti standardi
  sv: öppen standard, öppna standarder
  see: interoperability, standard, vendor lock-in

audit:
  bg: одит, одитен доклад, проверка от одитор, одитор, одитирам
  cs: audit, auditor, auditní zpráva, auditovat
  da: audit, revision
  de: Audit, Auditor, Prüfbericht, auditieren
  el: ελεγκτής, ελεγκτική έκθεση, έλεγχος συμμόρφωσης, ?έλεγχος, audit, επιθεώρηση συμμόρφωσης
  en: audit, auditor, audit report, auditing
  es: auditoría, auditor, informe de auditoría, auditar
  et: audit, audiitor, auditeerimine, auditid, auditeerima, auditeerimise
  fi: auditointi, auditoija, auditointiraportti, auditoida, audit, auditoinnin
  fr: audit, auditeur, rapport d'audit, audits, auditer
  ga: iniúchadh, iniúchóir, iniúchóirí, iniúchtaí, iniúchóra
  hr: revizija, revizor, revizijsko izvješće, revizijski, interni audit, audit
  hu: audit, auditor, auditálás, auditálni, átvilágítás, auditok
  it: audit, ?revisione, revisore, auditor, verifica ispettiva
  lt: auditas, auditorius, audito ataskaita
  lv: revīzija, audits, revidents, auditors, auditēt
  mt: awditjar, awditur, verifika, audit
  nl: audit, auditor, auditrapport, auditeren, doorlichting
  pl: audyt, audytor, raport z audytu, audytować
  pt: auditoria, auditor, relatório de auditoria, auditar
  ro: audit, auditor, raport de audit, audituri
  sk: audit, audítor, audítorská správa, auditovať
  sl: revizija, presoja, revizor, revidirati, audit, presojevalec, presojevalca
  sv: revision, revisor, granskning, revidera, audit
  see: security audit, certification, compliance

security audit:
  bg: одит на сигурността, одит на информационната сигурност
  cs: bezpečnostní audit, audit kybernetické bezpečnosti, audit IT
  da: sikkerhedsaudit, it-revision
  de: Sicherheitsaudit, IT-Audit, Sicherheitsprüfung
  el: έλεγχος ασφάλειας πληροφοριών, επιθεώρηση ασφάλειας
  en: security audit, IT audit, security assessment, cybersecurity audit, security review
  es: auditoría de seguridad, auditoría informática, auditoría de ciberseguridad, auditoría ENS
  et: turvaaudit, infoturbe audit, IT-audit, turvaauditid, infoturbeaudit, infoturbeauditi
  fi: tietoturva-auditointi, tietoturvan arviointi, tietoturva-auditoinnin
  fr: audit de sécurité, audit informatique, audit de cybersécurité, audit SSI, diagnostic cyber
  ga: iniúchadh slándála
  hr: revizija sigurnosti, revizija informacijskih sustava, sigurnosni audit
  hu: biztonsági audit, informatikai audit
  it: audit di sicurezza, verifica di sicurezza, audit informatico, vulnerability assessment
  lt: saugumo auditas, informacinių sistemų auditas
  lv: drošības audits, IT audits
  mt: awditjar tas-sigurtà
  nl: beveiligingsaudit, IT-audit
  pl: audyt bezpieczeństwa, audyt informatyczny, audyt IT, audyt cyberbezpieczeństwa
  pt: auditoria de segurança, auditoria informática, auditoria de cibersegurança
  ro: audit de securitate, audit informatic, audit de securitate cibernetică, audit IT
  sk: bezpečnostný audit, audit kybernetickej bezpečnosti
  sl: varnostni pregled, revizija informacijskih sistemov, varnostna revizija
  sv: säkerhetsrevision, it-revision, säkerhetsgranskning
  see: audit, penetration test, ISO 27001

ISO 27001:
  bg: ISO 27001, стандарт за информационна сигурност, 27001, сертификат ISO 27001
  cs: ISO 27001, norma bezpečnosti informací, 27001, certifikace ISO 27001
  da: ISO 27001, ISO 27001-certificering, ISO27001
  de: ISO 27001, ISO-27001-Zertifizierung
  el: ISO 27001, πιστοποίηση ISO 27001
  en: ISO 27001, ISO 27001 certification
  es: ISO 27001, certificación ISO 27001, ISO27001, norma ISO 27001
  et: ISO 27001, infoturbe standard
  fi: ISO 27001, tietoturvastandardi, ISO27001
  fr: ISO 27001, certification ISO 27001, ISO27001, ISO/CEI 27001, norme 27001
  ga: ISO 27001, caighdeán slándála faisnéise
  hr: ISO 27001, norma informacijske sigurnosti, 27001, certifikat ISO 27001
  hu: ISO 27001, információbiztonsági szabvány, ISO27001
  it: ISO 27001, certificazione ISO 27001, ISO27001, norma ISO 27001
  lt: ISO 27001, informacijos saugumo standartas
  lv: ISO 27001, informācijas drošības standarts
  mt: ISO 27001, standard tas-sigurtà tal-informazzjoni
  nl: ISO 27001, ISO 27001-certificering, ISO27001
  pl: ISO 27001, certyfikat ISO 27001, 27001, norma ISO 27001
  pt: ISO 27001, certificação ISO 27001, ISO27001, norma ISO 27001
  ro: ISO 27001, certificare ISO 27001, ISO27001
  sk: ISO 27001, norma informačnej bezpečnosti, 27001
  sl: ISO 27001, standard informacijske varnosti, 27001, certifikat ISO 27001
  sv: ISO 27001, ISO 27001-certifiering, ISO27001
  see: information security management system, security audit, cloud security certification

information security management system:
  bg: система за управление на сигурността на информацията, СУСИ
  cs: systém řízení bezpečnosti informací, ISMS
  da: ledelsessystem for informationssikkerhed, ISMS
  de: Informationssicherheits-Managementsystem, ISMS, Informationssicherheitsmanagement
  el: σύστημα διαχείρισης ασφάλειας πληροφοριών, ΣΔΑΠ, ISMS, ασφάλεια πληροφοριών ISO
  en: information security management system, ISMS, information security management
  es: sistema de gestión de seguridad de la información, SGSI
  et: infoturbe halduse süsteem, infoturbehaldus, ISMS
  fi: tietoturvallisuuden hallintajärjestelmä, tietoturvan hallinta
  fr: système de management de la sécurité de l'information, SMSI
  ga: córas bainistíochta slándála faisnéise
  hr: sustav upravljanja informacijskom sigurnošću, ISMS
  hu: információbiztonsági irányítási rendszer, IBIR
  it: sistema di gestione della sicurezza delle informazioni, SGSI
  lt: informacijos saugumo valdymo sistema, ISVS
  lv: informācijas drošības pārvaldības sistēma
  mt: sistema ta' ġestjoni tas-sigurtà tal-informazzjoni
  nl: managementsysteem voor informatiebeveiliging, ISMS, managementsysteem informatiebeveiliging
  pl: system zarządzania bezpieczeństwem informacji, SZBI, ISMS
  pt: sistema de gestão da segurança da informação, SGSI
  ro: sistem de management al securității informației, SMSI
  sk: systém riadenia informačnej bezpečnosti, ISMS
  sl: sistem upravljanja informacijske varnosti, SUIV, SVIV, ISMS
  sv: ledningssystem för informationssäkerhet, LIS, ISMS
  see: ISO 27001, security policy

cloud security certification:
  bg: сертифициране на облачни услуги, EUCS
  cs: certifikace cloudových služeb, EUCS
  da: certificering af cloudtjenester, EUCS
  de: Cloud-Zertifizierung, C5, C5-Testat, EUCS, BSI C5
  el: πιστοποίηση υπηρεσιών υπολογιστικού νέφους, EUCS
  en: cloud security certification, EUCS, C5, SecNumCloud, CSA STAR
  es: certificación de servicios en la nube, ENS, Esquema Nacional de Seguridad, EUCS, ENS alto, certificado ENS
  et: pilveteenuste sertifitseerimine, EUCS, pilveteenuste sertifitseerimise
  fi: pilvipalvelujen sertifiointi, PiTuKri, EUCS
  fr: SecNumCloud, certification des services cloud, qualification ANSSI, EUCS, C5, hébergeur SecNumCloud
  ga: deimhniú seirbhísí néalríomhaireachta, EUCS
  hr: certifikacija usluga u oblaku, EUCS
  hu: felhőszolgáltatások tanúsítása, EUCS
  it: certificazione dei servizi cloud, qualificazione ACN, EUCS, qualificazione AgID, marketplace cloud PA
  lt: debesijos paslaugų sertifikavimas, EUCS
  lv: mākoņpakalpojumu sertifikācija, EUCS
  mt: ċertifikazzjoni tas-servizzi tal-cloud, EUCS
  nl: certificering van clouddiensten, EUCS
  pl: certyfikacja usług chmurowych, EUCS
  pt: certificação de serviços em nuvem, EUCS
  ro: certificarea serviciilor cloud, EUCS
  sk: certifikácia cloudových služieb, EUCS
  sl: certificiranje storitev v oblaku, EUCS
  sv: certifiering av molntjänster, EUCS
  see: ISO 27001, cloud security, Gaia-X label

IT baseline protection:
  bg: минимални мерки за сигурност, базова защита
  cs: minimální bezpečnostní standard, základní ochrana IT
  da: minimumskrav til it-sikkerhed, D-mærket
  de: IT-Grundschutz, BSI-Grundschutz, Mindeststandard, Grundschutz
  el: βασική προστασία πληροφοριακών συστημάτων, ελάχιστα μέτρα ασφάλειας
  en: IT baseline protection, minimum security requirements, cyber essentials, security baseline
  es: medidas mínimas de seguridad, requisitos básicos de seguridad
  et: Eesti infoturbestandard, E-ITS, etalonturve, etalonturbe
  fi: tietoturvan vähimmäisvaatimukset, Katakri, Julkri
  fr: exigences minimales de sécurité, référentiel général de sécurité, RGS, hygiène informatique, socle de sécurité
  ga: riachtanais íosta slándála
  hr: minimalne sigurnosne mjere, osnovna zaštita
  hu: minimális biztonsági követelmények, alapvédelem, alapvédelmi
  it: misure minime di sicurezza, requisiti minimi di sicurezza
  lt: minimalūs saugumo reikalavimai
  lv: minimālās drošības prasības
  mt: rekwiżiti minimi tas-sigurtà
  nl: Baseline Informatiebeveiliging Overheid, BIO, basisbeveiliging
  pl: minimalne wymagania bezpieczeństwa, Krajowe Ramy Interoperacyjności, KRI
  pt: requisitos mínimos de segurança, quadro nacional de cibersegurança
  ro: cerințe minime de securitate
  sk: minimálne bezpečnostné opatrenia, základná ochrana IT
  sl: minimalne varnostne zahteve, osnovna zaščita
  sv: grundläggande säkerhetskrav, basnivå för informationssäkerhet
  see: ISO 27001, security policy

SOC 2 report:
  bg: SOC 2, ISAE 3402
  cs: SOC 2, ISAE 3402
  da: SOC 2, ISAE 3402, revisorerklæring
  de: SOC 2, ISAE 3402, SOC-2-Bericht
  el: SOC 2, ISAE 3402
  en: SOC 2 report, SOC 2, ISAE 3402, SOC 1
  es: SOC 2, ISAE 3402, informe SOC 2
  et: SOC 2, ISAE 3402
  fi: SOC 2, ISAE 3402
  fr: SOC 2, ISAE 3402, rapport SOC 2, SOC2
  ga: SOC 2, ISAE 3402
  hr: SOC 2, ISAE 3402
  hu: SOC 2, ISAE 3402
  it: SOC 2, ISAE 3402
  lt: SOC 2, ISAE 3402
  lv: SOC 2, ISAE 3402
  mt: SOC 2, ISAE 3402
  nl: SOC 2, ISAE 3402, SOC 2-rapport
  pl: SOC 2, ISAE 3402, raport SOC 2
  pt: SOC 2, ISAE 3402
  ro: SOC 2, ISAE 3402
  sk: SOC 2, ISAE 3402
  sl: SOC 2, ISAE 3402
  sv: SOC 2, ISAE 3402
  see: audit, ISO 27001

common criteria:
  bg: общи критерии, Common Criteria, EUCC
  cs: společná kritéria, Common Criteria, EUCC
  da: Common Criteria, EUCC, produktcertificering
  de: Common Criteria, EUCC, Produktzertifizierung
  el: Common Criteria, κοινά κριτήρια, EUCC
  en: Common Criteria, EUCC, product certification, evaluation assurance level
  es: Common Criteria, criterios comunes, EUCC
  et: Common Criteria, ühiskriteeriumid, EUCC
  fi: Common Criteria, tuotesertifiointi, EUCC, tuotesertifioinnin
  fr: critères communs, Common Criteria, EUCC
  ga: Common Criteria, critéir choiteanna, EUCC
  hr: Common Criteria, zajednički kriteriji, EUCC
  hu: Common Criteria, közös követelmények, EUCC
  it: Common Criteria, criteri comuni, EUCC
  lt: Common Criteria, bendrieji kriterijai, EUCC
  lv: Common Criteria, kopējie kritēriji, EUCC
  mt: Common Criteria, kriterji komuni, EUCC
  nl: Common Criteria, productcertificering, EUCC
  pl: Common Criteria, wspólne kryteria, EUCC
  pt: Common Criteria, critérios comuns, EUCC
  ro: Common Criteria, criterii comune, EUCC
  sk: Common Criteria, spoločné kritériá, EUCC
  sl: Common Criteria, skupna merila, EUCC
  sv: Common Criteria, produktcertifiering, EUCC
  see: certification, hardware security module

payment card security:
  bg: PCI DSS, сигурност на картови плащания, PCI
  cs: PCI DSS, bezpečnost platebních karet, PCI
  da: PCI DSS, betalingskortsikkerhed
  de: PCI DSS, Kreditkartensicherheit, PCI-Zertifizierung, PCI
  el: PCI DSS, ασφάλεια καρτών πληρωμής
  en: PCI DSS, payment card security, PCI compliance
  es: PCI DSS, seguridad de tarjetas de pago
  et: PCI DSS, maksekaartide turvalisus
  fi: PCI DSS, maksukorttien tietoturva
  fr: PCI DSS, sécurité des cartes de paiement, norme PCI
  ga: PCI DSS, slándáil cártaí íocaíochta
  hr: PCI DSS, sigurnost platnih kartica, PCI
  hu: PCI DSS, bankkártya-biztonság
  it: PCI DSS, sicurezza delle carte di pagamento
  lt: PCI DSS, mokėjimo kortelių saugumas
  lv: PCI DSS, maksājumu karšu drošība
  mt: PCI DSS, sigurtà tal-karti tal-ħlas
  nl: PCI DSS, betaalkaartbeveiliging
  pl: PCI DSS, bezpieczeństwo kart płatniczych, PCI
  pt: PCI DSS, segurança de cartões de pagamento
  ro: PCI DSS, securitatea cardurilor de plată
  sk: PCI DSS, bezpečnosť platobných kariet, PCI
  sl: PCI DSS, varnost plačilnih kartic, PCI
  sv: PCI DSS, kortsäkerhet
  see: payment, security audit

Gaia-X:
  bg: Gaia-X, европейска инфраструктура за данни
  cs: Gaia-X, evropská datová infrastruktura
  da: Gaia-X, europæisk datainfrastruktur
  de: Gaia-X, europäische Dateninfrastruktur, GXFS
  el: Gaia-X, ευρωπαϊκή υποδομή δεδομένων
  en: Gaia-X, European data infrastructure, GXDCH
  es: Gaia-X, infraestructura europea de datos
  et: Gaia-X, Euroopa andmetaristu
  fi: Gaia-X, eurooppalainen datainfrastruktuuri
  fr: Gaia X, infrastructure européenne de données, GaiaX
  ga: Gaia-X, bonneagar sonraí Eorpach
  hr: Gaia-X, europska podatkovna infrastruktura
  hu: Gaia-X, európai adatinfrastruktúra
  it: Gaia-X, infrastruttura europea dei dati
  lt: Gaia-X, Europos duomenų infrastruktūra
  lv: Gaia-X, Eiropas datu infrastruktūra
  mt: Gaia-X, infrastruttura Ewropea tad-data
  nl: Gaia-X, Europese data-infrastructuur
  pl: Gaia-X, europejska infrastruktura danych
  pt: Gaia-X, infraestrutura europeia de dados
  ro: Gaia-X, infrastructură europeană de date
  sk: Gaia-X, európska dátová infraštruktúra
  sl: Gaia-X, evropska podatkovna infrastruktura
  sv: Gaia-X, europeisk datainfrastruktur
  see: data space, Gaia-X label, self-description

Gaia-X label:
  bg: етикет Gaia-X, съответствие с Gaia-X
  cs: značka Gaia-X, shoda s Gaia-X
  da: Gaia-X-mærke, Gaia-X-overensstemmelse
  de: Gaia-X-Label, Gaia-X-Konformität, Gaia-X konform
  el: σήμα Gaia-X, συμμόρφωση με το Gaia-X
  en: Gaia-X label, Gaia-X compliance, Gaia-X compliant
  es: etiqueta Gaia-X, conformidad con Gaia-X
  et: Gaia-X märgis, Gaia-X vastavus
  fi: Gaia-X-merkki, Gaia-X-vaatimustenmukaisuus, Gaia-X-vaatimustenmukaisuuden
  fr: label Gaia-X, conformité Gaia-X
  ga: lipéad Gaia-X, comhlíonadh Gaia-X
  hr: oznaka Gaia-X, usklađenost s Gaia-X
  hu: Gaia-X címke, Gaia-X megfelelőség
  it: etichetta Gaia-X, conformità Gaia-X
  lt: Gaia-X ženklas, atitiktis Gaia-X
  lv: Gaia-X marķējums, Gaia-X atbilstība
  mt: tikketta Gaia-X, konformità ma' Gaia-X
  nl: Gaia-X-label, Gaia-X-conformiteit
  pl: znak Gaia-X, zgodność z Gaia-X
  pt: etiqueta Gaia-X, conformidade Gaia-X
  ro: etichetă Gaia-X, conformitate Gaia-X
  sk: značka Gaia-X, súlad s Gaia-X
  sl: oznaka Gaia-X, skladnost z Gaia-X
  sv: Gaia-X-märkning, Gaia-X-efterlevnad
  see: Gaia-X, certification, sovereign cloud

self-description:
  bg: самоописание, описание на услугата
  cs: vlastní popis, popis služby
  da: selvbeskrivelse, tjenestebeskrivelse
  de: Selbstbeschreibung, Dienstbeschreibung, Self-Description
  el: αυτοπεριγραφή, περιγραφή υπηρεσίας, περιγραφή παρόχου
  en: self-description, service description, Gaia-X credential
  es: autodescripción, descripción del servicio
  et: enesekirjeldus, teenuse kirjeldus, enesekirjeldused, teenuse kirjeldused
  fi: itsekuvaus, palvelukuvaus, itsekuvauksen, palvelukuvauksen
  fr: auto-description, description de service
  ga: féinchur síos, cur síos ar sheirbhís
  hr: samoopis, opis usluge
  hu: önleírás, szolgáltatásleírás
  it: autodescrizione, descrizione del servizio
  lt: savęs aprašymas, paslaugos aprašymas
  lv: pašapraksts, pakalpojuma apraksts
  mt: awtodeskrizzjoni, deskrizzjoni tas-servizz
  nl: zelfbeschrijving, dienstbeschrijving
  pl: samoopis, opis usługi
  pt: autodescrição, descrição do serviço
  ro: autodescriere, descrierea serviciului
  sk: vlastný opis, opis služby
  sl: samoopis, opis storitve
  sv: självbeskrivning, tjänstebeskrivning
  see: Gaia-X, verifiable credential, metadata

trust service:
  bg: удостоверителна услуга, доставчик на удостоверителни услуги, eIDAS
  cs: služba vytvářející důvěru, eIDAS, kvalifikovaný poskytovatel
  da: tillidstjeneste, eIDAS
  de: Vertrauensdienst, Vertrauensdiensteanbieter, eIDAS, qualifizierter Vertrauensdienst
  el: υπηρεσία εμπιστοσύνης, πάροχος υπηρεσιών εμπιστοσύνης, eIDAS
  en: trust service, trust service provider, eIDAS, trusted list
  es: servicio de confianza, prestador de servicios de confianza, eIDAS
  et: usaldusteenus, usaldusteenuse osutaja, eIDAS, usaldusteenused
  fi: luottamuspalvelu, luottamuspalvelujen tarjoaja, eIDAS
  fr: service de confiance, prestataire de services de confiance, tiers de confiance, eIDAS, PSCo, confiance qualifiée
  ga: seirbhís iontaoibhe, eIDAS
  hr: usluga povjerenja, pružatelj usluga povjerenja, eIDAS
  hu: bizalmi szolgáltatás, bizalmi szolgáltató, eIDAS
  it: servizio fiduciario, prestatore di servizi fiduciari, eIDAS, QTSP
  lt: patikimumo užtikrinimo paslauga, eIDAS
  lv: uzticamības pakalpojums, eIDAS
  mt: servizz fiduċjarju, eIDAS
  nl: vertrouwensdienst, verlener van vertrouwensdiensten, eIDAS
  pl: usługa zaufania, dostawca usług zaufania, eIDAS, kwalifikowany dostawca usług
  pt: serviço de confiança, prestador de serviços de confiança, eIDAS
  ro: serviciu de încredere, prestator de servicii de încredere, eIDAS, servicii de încredere
  sk: dôveryhodná služba, poskytovateľ dôveryhodných služieb, eIDAS, dôveryhodných služieb
  sl: storitev zaupanja, ponudnik storitev zaupanja, eIDAS
  sv: betrodd tjänst, tillhandahållare av betrodda tjänster, eIDAS
  see: electronic signature, digital identity, trust framework

trust framework:
  bg: рамка за доверие, доверие
  cs: rámec důvěry, důvěryhodnost
  da: tillidsramme, tillid
  de: Vertrauensrahmen, Vertrauensanker, Vertrauenswürdigkeit
  el: πλαίσιο εμπιστοσύνης, εμπιστοσύνη
  en: trust framework, trust anchor, trust, trustworthiness
  es: marco de confianza, ancla de confianza, confianza digital
  et: usaldusraamistik, usaldusankur
  fi: luottamuskehys, luottamusankkuri, luottamusverkosto, luottamuskehyksen
  fr: cadre de confiance, ancre de confiance, confiance numérique
  ga: creat iontaoibhe, iontaoibh
  hr: okvir povjerenja, digitalno povjerenje
  hu: bizalmi keretrendszer, bizalmi horgony
  it: quadro di fiducia, ancora di fiducia, fiducia digitale
  lt: pasitikėjimo sistema, patikimumas
  lv: uzticamības ietvars, uzticamība
  mt: qafas ta' fiduċja, fiduċja
  nl: vertrouwenskader, vertrouwensanker, digitaal vertrouwen
  pl: ramy zaufania, kotwica zaufania, zaufanie cyfrowe
  pt: quadro de confiança, âncora de confiança, confiança digital
  ro: cadru de încredere, ancoră de încredere
  sk: rámec dôvery, dôveryhodnosť
  sl: okvir zaupanja, sidro zaupanja
  sv: tillitsramverk, tillitsankare, digital tillit
  see: Gaia-X, trust service

accreditation:
  bg: акредитация, орган по акредитация, БСА, акредитиран
  cs: akreditace, akreditační orgán, ČIA
  da: akkreditering, akkrediteret
  de: Akkreditierung, akkreditiert, Akkreditierungsstelle
  el: διαπίστευση, οργανισμός διαπίστευσης, διαπιστευμένος, ΕΣΥΔ
  en: accreditation, accredited, accreditation body, accredited lab
  es: acreditación, organismo de acreditación, ENAC, acreditado
  et: akrediteerimine, akrediteeritud, akrediteerimise
  fi: akkreditointi, akkreditoitu, akkreditoinnin, akkreditoidun
  fr: accréditation, accrédité, organisme d'accréditation, COFRAC, agrément
  ga: creidiúnú, comhlacht creidiúnúcháin, creidiúnaithe
  hr: akreditacija, akreditacijsko tijelo, HAA, akreditirani
  hu: akkreditáció, akkreditálás, akkreditált
  it: accreditamento, organismo di accreditamento, Accredia
  lt: akreditacija, akreditavimas, akredituotas
  lv: akreditācija, akreditēts
  mt: akkreditazzjoni, akkreditament
  nl: accreditatie, geaccrediteerd
  pl: akredytacja, jednostka akredytująca, akredytowany, PCA
  pt: acreditação, organismo de acreditação, IPAC, acreditado, credenciação, credenciamento, acreditações
  ro: acreditare, organism de acreditare, acreditări, RENAR
  sk: akreditácia, akreditačný orgán, SNAS, akreditácií
  sl: akreditacija, akreditacijski organ, Slovenska akreditacija, akreditiran
  sv: ackreditering, ackrediterad
  see: certification, conformity assessment

conformity assessment:
  bg: оценяване на съответствието, нотифициран орган
  cs: posuzování shody, notifikovaná osoba, oznámený subjekt
  da: overensstemmelsesvurdering, bemyndiget organ
  de: Konformitätsbewertung, Konformität, benannte Stelle
  el: αξιολόγηση της συμμόρφωσης, κοινοποιημένος οργανισμός
  en: conformity assessment, conformity, notified body
  es: evaluación de la conformidad, organismo notificado
  et: vastavushindamine, teavitatud asutus, vastavuse hindamine, vastavushindamise, teavitatud asutused
  fi: vaatimustenmukaisuuden arviointi, ilmoitettu laitos
  fr: évaluation de la conformité, organisme notifié
  ga: measúnú comhréireachta, comhlacht dá dtugtar fógra
  hr: ocjenjivanje sukladnosti, prijavljeno tijelo
  hu: megfelelőségértékelés, bejelentett szervezet
  it: valutazione della conformità, organismo notificato
  lt: atitikties vertinimas, notifikuotoji įstaiga
  lv: atbilstības novērtēšana, paziņotā struktūra, atbilstības novērtējums
  mt: valutazzjoni tal-konformità, korp notifikat
  nl: conformiteitsbeoordeling, aangemelde instantie
  pl: ocena zgodności, jednostka notyfikowana
  pt: avaliação da conformidade, organismo notificado
  ro: evaluarea conformității, organism notificat
  sk: posudzovanie zhody, notifikovaná osoba
  sl: ugotavljanje skladnosti, priglašeni organ
  sv: bedömning av överensstämmelse, anmält organ
  see: CE marking, certification, accreditation

CE marking:
  bg: маркировка CE, CE маркировка, декларация за съответствие, CE знак, CE сертификат
  cs: označení CE, prohlášení o shodě, certifikát CE
  da: CE-mærkning, CE-mærke, overensstemmelseserklæring
  de: CE-Kennzeichnung, CE-Zeichen, Konformitätserklärung
  el: σήμανση CE, δήλωση συμμόρφωσης, CE
  en: CE marking, CE mark, declaration of conformity, CE certificate
  es: marcado CE, declaración de conformidad, certificado CE
  et: CE-märgis, vastavusdeklaratsioon, CE märk
  fi: CE-merkintä, vaatimustenmukaisuusvakuutus, vaatimustenmukaisuusvakuutuksen
  fr: marquage CE, déclaration de conformité
  ga: marcáil CE, dearbhú comhréireachta
  hr: oznaka CE, izjava o sukladnosti, CE certifikat, CE znak
  hu: CE-jelölés, megfelelőségi nyilatkozat
  it: marcatura CE, dichiarazione di conformità, marchio CE, certificazione CE
  lt: CE ženklas, CE ženklinimas, atitikties deklaracija, CE
  lv: CE zīme, CE marķējums, atbilstības deklarācija, CE
  mt: marka CE, dikjarazzjoni ta' konformità, CE
  nl: CE-markering, conformiteitsverklaring
  pl: oznakowanie CE, znak CE, deklaracja zgodności, certyfikat CE
  pt: marcação CE, declaração de conformidade, marca CE, certificado CE
  ro: marcaj CE, declarație de conformitate
  sk: označenie CE, vyhlásenie o zhode, certifikát CE
  sl: oznaka CE, izjava o skladnosti, CE certifikat
  sv: CE-märkning, försäkran om överensstämmelse
  see: conformity assessment, product safety

compliance:
  bg: съответствие, нормативно съответствие, спазване на закона
  cs: compliance, dodržování předpisů, soulad s předpisy, soulad, shoda s předpisy
  da: compliance, overholdelse af regler, regeloverholdelse, overholde regler, regelefterlevelse
  de: Compliance, Regelkonformität, Regeleinhaltung, konform, Vorschriften einhalten
  el: συμμόρφωση, κανονιστική συμμόρφωση, συμμορφώνομαι, κανονιστικές απαιτήσεις, compliance
  en: compliance, regulatory compliance, compliant, comply, regulatory requirements
  es: cumplimiento normativo, conformidad normativa, compliance, cumplimiento, cumplimiento legal, ?conformidad
  et: vastavus nõuetele, nõuetele vastavus, vastavuskontroll, compliance
  fi: vaatimustenmukaisuus, säännösten noudattaminen, compliance, sääntöjen noudattaminen, vaatimustenmukaisuuden
  fr: conformité, conformité réglementaire, mise en conformité, conforme, compliance, respect des normes
  ga: comhlíonadh, comhlíonadh rialála
  hr: usklađenost, usklađenost s propisima, compliance, sukladnost, sukladnost s propisima
  hu: megfelelőség, jogszabályi megfelelés, compliance, szabályoknak megfelelés, megfelelés
  it: conformità normativa, conformità, compliance, adeguamento normativo, rispetto delle norme
  lt: atitiktis, atitikties užtikrinimas, teisės aktų laikymasis, atitinka reikalavimus, compliance, atitikčių
  lv: atbilstība, normatīvā atbilstība, compliance, prasību ievērošana
  mt: konformità, konformità regolatorja, compliance
  nl: compliance, naleving, regelnaleving, regels naleven, compliant, conformiteit
  pl: zgodność z przepisami, compliance, zgodność regulacyjna, zgodność, zgodny z prawem, zgodność z prawem
  pt: conformidade, conformidade regulamentar, compliance, cumprimento legal, conformidade legal, cumprimento normativo
  ro: conformitate, conformitate cu reglementările, compliance
  sk: súlad s predpismi, dodržiavanie predpisov, compliance, súlad
  sl: skladnost, skladnost s predpisi, skladen, compliance
  sv: regelefterlevnad, efterlevnad, compliance, följa regler, regeluppfyllnad
  see: audit, governance, legal obligation

governance:
  bg: управление на организацията, корпоративно управление
  cs: správa a řízení, governance
  da: governance, god selskabsledelse, god ledelse, ?styring
  de: Governance, Unternehmensführung, IT-Governance, ?Steuerung
  el: διακυβέρνηση, εταιρική διακυβέρνηση, χρηστή διακυβέρνηση
  en: governance, corporate governance, IT governance, ?board, steering committee
  es: gobernanza, gobierno corporativo, buen gobierno
  et: juhtimistava, ühingujuhtimine, valitsemistava, ühingujuhtimise
  fi: hallintotapa, hallintomalli, governance, hallinnointi, hallintotavan, hallinnoinnin
  fr: gouvernance, gouvernance d'entreprise, instances de gouvernance, comité de pilotage
  ga: rialachas, rialachas corparáideach, rialachais
  hr: korporativno upravljanje, upravljanje organizacijom
  hu: vállalatirányítás, irányítási rendszer
  it: governance, governo societario, corporate governance, cabina di regia
  lt: valdysena, bendrovių valdymas
  lv: korporatīvā pārvaldība, pārvaldības modelis
  mt: governanza, governanza korporattiva
  nl: governance, deugdelijk bestuur, bestuursmodel, bestuur, goed bestuur
  pl: ład korporacyjny, zarządzanie organizacją, ład organizacyjny, governance
  pt: governação, governança, governo das sociedades, governança corporativa, bom governo
  ro: guvernanță, guvernanță corporativă
  sk: správa a riadenie, riadenie spoločností
  sl: korporativno upravljanje, upravljanje podjetij
  sv: bolagsstyrning, styrning, styrmodell, governance, ledning och styrning, styrelse
  see: compliance, data governance

data governance:
  bg: управление на данните, стратегия за данни
  cs: správa dat, řízení dat, data governance
  da: datastyring, datagovernance, dataforvaltning, data governance
  de: Data Governance, Datenmanagement, Datenstrategie, Datensteuerung
  el: διακυβέρνηση δεδομένων, data governance
  en: data governance, data management, data stewardship, data strategy
  es: gobernanza de datos, gobierno del dato, gestión de datos
  et: andmehaldus, andmete valitsemine, andmejuhtimine, andmete valitsemise, andmejuhtimise
  fi: datan hallinta, tiedonhallinta, datahallinto, datahallinnon
  fr: gouvernance des données, gestion des données
  ga: rialachas sonraí
  hr: podatkovno upravljanje, data governance
  hu: adatkormányzás, adatgazdálkodás, adatkezelési stratégia
  it: governance dei dati, gestione dei dati
  lt: duomenų valdysena
  lv: datu pārvaldība
  mt: governanza tad-data
  nl: datagovernance, data governance, gegevensbeleid
  pl: ład danych, data governance, nadzór nad danymi
  pt: governação de dados, governança de dados
  ro: guvernanța datelor
  sk: správa údajov, riadenie údajov, správa dát, data governance
  sl: upravljanje podatkov, upravljanje s podatki, data governance
  sv: datastyrning, datahantering, dataförvaltning, data governance
  see: data quality, governance, Data Governance Act

quality label:
  bg: знак за качество, маркировка за качество
  cs: značka kvality, pečeť kvality, známka kvality, pečeť, značka jakosti
  da: kvalitetsmærke, mærkningsordning, mærkning, kvalitetsstempel
  de: Gütesiegel, Qualitätssiegel, Prüfsiegel, Label, Gütezeichen, Siegel
  el: σήμα ποιότητας, σήμα εμπιστοσύνης, σήμα, σφραγίδα ποιότητας
  en: quality label, seal of approval, trust mark, quality mark, seal of quality
  es: sello de calidad, distintivo de calidad, etiqueta de calidad, certificado de producto, marca de calidad
  et: kvaliteedimärk, kvaliteedimärgis, kvaliteedimärgised
  fi: laatumerkki, laatuleima
  fr: label de qualité, label, signe de qualité, label rouge
  ga: lipéad cáilíochta, marc cáilíochta, séala cáilíochta
  hr: znak kvalitete, oznaka kvalitete
  hu: minőségi védjegy, minősítő védjegy, minőségi pecsét
  it: marchio di qualità, sigillo di qualità, etichetta di qualità, bollino di qualità, certificazione di qualità prodotto
  lt: kokybės ženklas
  lv: kvalitātes zīme, kvalitātes marķējums
  mt: marka tal-kwalità, tikketta tal-kwalità
  nl: keurmerk, kwaliteitslabel, kwaliteitskeurmerk, kwaliteitszegel, kwaliteitsmerk, label
  pl: znak jakości, znak zaufania, znak jakości Q
  pt: selo de qualidade, rótulo de qualidade, marca de qualidade, certificado de produto
  ro: marcă de calitate, etichetă de calitate, certificat de produs
  sk: značka kvality, pečať kvality
  sl: znak kakovosti, oznaka kakovosti
  sv: kvalitetsmärkning, kvalitetsmärke, kvalitetsstämpel, märkning, sigill
  see: certification, eco-label, quality control

data quality:
  bg: качество на данните
  cs: kvalita dat, kvalita údajů
  da: datakvalitet, dårlige data, kvalitet af data
  de: Datenqualität, schlechte Daten, Qualität der Daten
  el: ποιότητα δεδομένων, αξιοπιστία δεδομένων
  en: data quality, data accuracy, data completeness
  es: calidad de los datos, calidad de datos
  et: andmekvaliteet, andmete kvaliteet, andmekvaliteedi, andmete kvaliteedi
  fi: datan laatu, tiedon laatu
  fr: qualité des données
  ga: cáilíocht sonraí
  hr: kvaliteta podataka
  hu: adatminőség
  it: qualità dei dati
  lt: duomenų kokybė
  lv: datu kvalitāte
  mt: kwalità tad-data
  nl: datakwaliteit, gegevenskwaliteit
  pl: jakość danych, dobre dane
  pt: qualidade dos dados, qualidade de dados
  ro: calitatea datelor
  sk: kvalita údajov, kvalita dát
  sl: kakovost podatkov
  sv: datakvalitet, dålig data
  see: data governance, data cleaning, FAIR data

data sovereignty:
  bg: суверенитет на данните, контрол върху данните
  cs: datová suverenita, suverenita dat
  da: datasuverænitet, kontrol over data, ejerskab over data
  de: Datensouveränität, Datenhoheit, Souveränität, Kontrolle über Daten
  el: κυριαρχία των δεδομένων, κυριαρχία επί των δεδομένων
  en: data sovereignty, data control
  es: soberanía de los datos, soberanía de datos
  et: andmesuveräänsus
  fi: datasuvereniteetti, datan itsemääräämisoikeus
  fr: souveraineté des données, données souveraines
  ga: ceannasacht sonraí, flaitheas sonraí
  hr: suverenitet podataka, podatkovni suverenitet
  hu: adatszuverenitás, adatok feletti rendelkezés
  it: sovranità dei dati, dati sovrani
  lt: duomenų suverenumas
  lv: datu suverenitāte
  mt: sovranità tad-data
  nl: datasoevereiniteit, gegevenssoevereiniteit, zeggenschap over data, controle over data
  pl: suwerenność danych, suwerenne dane
  pt: soberania dos dados, soberania de dados
  ro: suveranitatea datelor
  sk: dátová suverenita, suverenita údajov
  sl: suverenost podatkov, podatkovna suverenost
  sv: datasuveränitet, kontroll över data, rådighet över data
  see: digital sovereignty, data residency, data space

data residency:
  bg: съхранение на данни в ЕС, местоположение на данните, сървър в България, данни в България, сървъри в ЕС
  cs: umístění dat, data v EU, lokalizace dat, data v Česku, servery v Česku, servery v EU
  da: datalagring i EU, dataplacering, data i EU, data i Danmark, dansk datacenter, lagring i Danmark
  de: Datenstandort, Datenspeicherung in der EU, Datenhaltung, Daten in Deutschland, Serverstandort Deutschland, Datenspeicherung in Deutschland
  el: τοποθεσία δεδομένων, αποθήκευση δεδομένων στην ΕΕ, φιλοξενία στην Ελλάδα, δεδομένα στην Ευρώπη
  en: data residency, data location, data localisation, EU data storage, data in Europe, EU hosting, hosted in Europe
  es: residencia de datos, ubicación de los datos, datos en la UE, datos en España, servidores en España, servidores en Europa, datos en Europa
  et: andmete asukoht, andmed Euroopa Liidus, andmete asukohti
  fi: datan sijainti, tiedot EU-alueella, data EU:ssa, data Suomessa, suomalainen datakeskus, tiedot Suomessa
  fr: localisation des données, résidence des données, hébergement en Europe, hébergé en France, données en France, données en Europe
  ga: suíomh sonraí, sonraí san Aontas
  hr: lokacija podataka, pohrana podataka u EU, podaci u Hrvatskoj, server u Hrvatskoj, serveri u EU
  hu: adatok tárolási helye, adattárolás az EU-ban, adatok az EU-ban, adatok Magyarországon, magyar adatközpont, hazai adattárolás
  it: residenza dei dati, localizzazione dei dati, dati in Europa, dati in Italia, server in Italia, server in Europa
  lt: duomenų buvimo vieta, duomenų laikymas ES
  lv: datu atrašanās vieta, datu glabāšana ES
  mt: residenza tad-data, lokalizzazzjoni tad-data
  nl: datalocatie, dataopslag in de EU, datalokalisatie, data in Europa, data in Nederland, datacenter in Nederland, opslag in Europa
  pl: lokalizacja danych, rezydencja danych, dane w UE, serwer w Polsce, serwery w UE, dane w Polsce
  pt: localização dos dados, residência de dados, dados na UE, dados em Portugal, dados na Europa, servidores em Portugal, servidores na Europa
  ro: localizarea datelor, rezidența datelor, stocarea datelor în UE, date în România, servere în România, date stocate în Europa, servere în Europa
  sk: umiestnenie údajov, údaje v EÚ, lokalizácia údajov, dáta na Slovensku, servery na Slovensku, servery v EÚ
  sl: lokacija podatkov, hramba podatkov v EU, strežnik v Sloveniji, podatki v Sloveniji, strežniki v EU
  sv: datalokalisering, datalagring inom EU, datans plats, data inom EU, data i Sverige, lagring i Sverige, svenskt datacenter
  see: data sovereignty, international data transfer, cloud region

European provider:
  bg: европейски доставчик, доставчик от ЕС, български доставчик, европейска компания
  cs: evropský poskytovatel, poskytovatel z EU, český poskytovatel, evropská firma
  da: europæisk udbyder, europæisk leverandør, dansk udbyder, dansk leverandør, europæisk alternativ, dansk alternativ
  de: europäischer Anbieter, EU-Anbieter, Made in Europe, deutscher Anbieter, Anbieter aus Europa, Made in Germany, aus Deutschland
  el: ευρωπαϊκός πάροχος, πάροχος από την ΕΕ, ευρωπαϊκή εταιρεία, ευρωπαϊκή εναλλακτική
  en: European provider, EU provider, European alternative, made in Europe, European company, EU company
  es: proveedor europeo, alternativa europea, empresa europea, hecho en Europa
  et: Euroopa teenusepakkuja, Euroopa pakkuja, Euroopa alternatiiv, Euroopa ettevõte
  fi: eurooppalainen palveluntarjoaja, eurooppalainen toimittaja, suomalainen toimittaja, kotimainen palveluntarjoaja, suomalainen pilvipalvelu, kotimainen, kotimaisen
  fr: fournisseur européen, alternative européenne, made in Europe, alternative aux GAFAM, entreprise européenne
  ga: soláthraí Eorpach
  hr: europski pružatelj, europski dobavljač, hrvatski pružatelj, europska tvrtka
  hu: európai szolgáltató, európai alternatíva, magyar szolgáltató, hazai szolgáltató, magyar felhő, EU-s szolgáltató
  it: fornitore europeo, alternativa europea, azienda europea, made in Europe
  lt: Europos tiekėjas, Europos paslaugų teikėjas, europietiška alternatyva, Europos įmonė
  lv: Eiropas pakalpojumu sniedzējs, Eiropas piegādātājs, Eiropas alternatīva, Eiropas uzņēmums
  mt: fornitur Ewropew
  nl: Europese aanbieder, Europese leverancier, Europees alternatief, Nederlandse aanbieder, Nederlandse cloud, Belgische aanbieder, aanbieder uit Europa
  pl: europejski dostawca, europejska alternatywa, polski dostawca, dostawca z UE, europejska firma
  pt: fornecedor europeu, alternativa europeia, fornecedores europeus, empresa europeia, feito na Europa
  ro: furnizor european, alternativă europeană, furnizori europeni, firmă europeană
  sk: európsky poskytovateľ, európsky dodávateľ, slovenský poskytovateľ, európska firma
  sl: evropski ponudnik, evropska alternativa, slovenski ponudnik, evropsko podjetje
  sv: europeisk leverantör, europeiskt alternativ, svensk leverantör, svensk molntjänst, leverantör inom EU, svenskt alternativ
  see: digital sovereignty, cloud provider

extraterritorial access:
  bg: извънтериториален достъп, достъп на чужди власти
  cs: extrateritoriální přístup, přístup cizích úřadů, CLOUD Act
  da: ekstraterritorial adgang, CLOUD Act, Patriot Act, amerikansk adgang
  de: extraterritorialer Zugriff, Zugriff durch Drittstaaten, CLOUD Act, US-Zugriff, Patriot Act
  el: εξωεδαφική πρόσβαση, CLOUD Act
  en: extraterritorial access, foreign government access, CLOUD Act, third-country access, Patriot Act, FISA
  es: acceso extraterritorial, Cloud Act, Patriot Act
  et: eksterritoriaalne juurdepääs, CLOUD Act
  fi: ekstraterritoriaalinen pääsy, CLOUD Act, Patriot Act
  fr: accès extraterritorial, lois extraterritoriales, Cloud Act, Patriot Act, FISA
  ga: rochtain eischríochach, CLOUD Act
  hr: izvanteritorijalni pristup, CLOUD Act
  hu: extraterritoriális hozzáférés, CLOUD Act, Patriot Act, amerikai hozzáférés
  it: accesso extraterritoriale, Cloud Act, Patriot Act
  lt: eksteritoriali prieiga, CLOUD Act
  lv: eksteritoriāla piekļuve, CLOUD Act
  mt: aċċess extraterritorjali, CLOUD Act
  nl: extraterritoriale toegang, CLOUD Act, Patriot Act, Amerikaanse toegang
  pl: dostęp eksterytorialny, CLOUD Act, Patriot Act
  pt: acesso extraterritorial, Cloud Act, Patriot Act
  ro: acces extrateritorial, CLOUD Act, Patriot Act
  sk: extrateritoriálny prístup, CLOUD Act
  sl: ekstrateritorialni dostop, CLOUD Act
  sv: extraterritoriell åtkomst, CLOUD Act, Patriot Act, amerikansk åtkomst
  see: digital sovereignty, international data transfer

ISO 9001:
  bg: ISO 9001, сертификат за качество
  cs: ISO 9001, certifikát kvality, řízení kvality ISO
  da: ISO 9001, kvalitetscertificering
  de: ISO 9001, Qualitätszertifikat
  el: ISO 9001, πιστοποίηση ποιότητας
  en: ISO 9001, quality certification, ISO9001, quality management certificate
  es: ISO 9001, certificado de calidad, ISO9001, norma ISO 9001, sistema de calidad
  et: ISO 9001, kvaliteedisertifikaat, kvaliteedisertifikaadi
  fi: ISO 9001, laatusertifikaatti
  fr: ISO 9001, certification qualité, ISO9001, norme qualité
  ga: ISO 9001, deimhniú cáilíochta
  hr: ISO 9001, certifikat kvalitete, upravljanje kvalitetom ISO
  hu: ISO 9001, minőségtanúsítás
  it: ISO 9001, certificazione di qualità, ISO9001, certificazione ISO 9001, sistema qualità
  lt: ISO 9001, kokybės sertifikatas
  lv: ISO 9001, kvalitātes sertifikāts
  mt: ISO 9001, ċertifikazzjoni tal-kwalità
  nl: ISO 9001, kwaliteitscertificaat, ISO9001
  pl: ISO 9001, certyfikat jakości, zarządzanie jakością ISO
  pt: ISO 9001, certificado de qualidade, ISO9001, norma ISO 9001, sistema da qualidade
  ro: ISO 9001, certificat de calitate, ISO9001, certificare ISO 9001, sistem de calitate
  sk: ISO 9001, certifikát kvality
  sl: ISO 9001, certifikat kakovosti, vodenje kakovosti ISO
  sv: ISO 9001, kvalitetscertifiering
  see: quality control, certification

environmental management system:
  bg: система за управление на околната среда, ISO 14001, EMAS
  cs: systém environmentálního managementu, ISO 14001, EMAS
  da: miljøledelse, miljøledelsessystem, ISO 14001, EMAS
  de: Umweltmanagement, Umweltmanagementsystem, ISO 14001, EMAS
  el: σύστημα περιβαλλοντικής διαχείρισης, ISO 14001, EMAS
  en: environmental management system, ISO 14001, EMAS, ISO14001, environmental certificate
  es: sistema de gestión ambiental, gestión medioambiental, ISO 14001, EMAS, certificado ambiental, ISO14001
  et: keskkonnajuhtimissüsteem, ISO 14001, EMAS
  fi: ympäristöjärjestelmä, ympäristöjohtaminen, ISO 14001, EMAS, ympäristöjohtamisen
  fr: système de management environnemental, management environnemental, ISO 14001, EMAS, ISO14001, SME environnement
  ga: córas bainistíochta comhshaoil, ISO 14001, EMAS
  hr: sustav upravljanja okolišem, ISO 14001, EMAS
  hu: környezetközpontú irányítási rendszer, környezetirányítás, ISO 14001, EMAS
  it: sistema di gestione ambientale, ISO 14001, EMAS, ISO14001, certificazione ambientale
  lt: aplinkos vadybos sistema, aplinkosaugos vadyba, ISO 14001, EMAS
  lv: vides pārvaldības sistēma, ISO 14001, EMAS
  mt: sistema ta' ġestjoni ambjentali, ISO 14001, EMAS
  nl: milieumanagement, milieubeheersysteem, ISO 14001, EMAS
  pl: system zarządzania środowiskowego, ISO 14001, EMAS, zarządzanie środowiskowe
  pt: sistema de gestão ambiental, ISO 14001, EMAS, ISO14001, certificação ambiental
  ro: sistem de management de mediu, ISO 14001, EMAS, ISO14001, certificare de mediu
  sk: systém environmentálneho manažérstva, ISO 14001, EMAS
  sl: sistem ravnanja z okoljem, ISO 14001, EMAS
  sv: miljöledningssystem, miljöledning, ISO 14001, EMAS
  see: eco-label, certification

data protection certification:
  bg: сертифициране за защита на данните, ISO 27701
  cs: osvědčení o ochraně údajů, ISO 27701
  da: databeskyttelsescertificering, ISO 27701
  de: Datenschutz-Zertifizierung, Datenschutzsiegel, ISO 27701
  el: πιστοποίηση προστασίας δεδομένων, ISO 27701
  en: data protection certification, GDPR certification, privacy seal, Europrivacy, ISO 27701
  es: certificación de protección de datos, ISO 27701
  et: andmekaitsesertifikaat, ISO 27701, andmekaitsesertifikaadi
  fi: tietosuojasertifiointi, ISO 27701, tietosuojasertifioinnin
  fr: certification RGPD, certification de protection des données, ISO 27701, label RGPD
  ga: deimhniú cosanta sonraí, ISO 27701
  hr: certifikat za zaštitu podataka, ISO 27701
  hu: adatvédelmi tanúsítás, ISO 27701
  it: certificazione della protezione dei dati, certificazione GDPR, ISO 27701
  lt: duomenų apsaugos sertifikavimas, ISO 27701
  lv: datu aizsardzības sertifikācija, ISO 27701
  mt: ċertifikazzjoni tal-protezzjoni tad-data, ISO 27701
  nl: AVG-certificering, AVG-keurmerk, ISO 27701
  pl: certyfikacja ochrony danych, certyfikat RODO, ISO 27701
  pt: certificação de proteção de dados, certificação RGPD, ISO 27701
  ro: certificare privind protecția datelor, ISO 27701
  sk: certifikácia ochrany údajov, ISO 27701
  sl: certifikat za varstvo podatkov, ISO 27701
  sv: dataskyddscertifiering, GDPR-certifiering, ISO 27701
  see: data protection, GDPR, certification

health data hosting certification:
  bg: сертифициран хостинг на здравни данни
  cs: certifikovaný hosting zdravotních dat
  da: certificeret hosting af sundhedsdata
  de: Gesundheitsdaten-Hosting, zertifiziertes Gesundheitsdaten-Hosting, HDS
  el: πιστοποιημένη φιλοξενία δεδομένων υγείας
  en: health data hosting certification, health data hosting, HDS, healthcare cloud
  es: alojamiento certificado de datos sanitarios, HDS
  et: terviseandmete sertifitseeritud majutus
  fi: terveystietojen sertifioitu ylläpito
  fr: hébergeur de données de santé, HDS, certification HDS, hébergement HDS, hébergeur HDS, hébergement données santé
  ga: óstáil deimhnithe sonraí sláinte
  hr: certificirano udomljavanje zdravstvenih podataka
  hu: egészségügyi adatok tanúsított tárhelye
  it: hosting certificato di dati sanitari, HDS, hosting dati sanitari
  lt: sertifikuotas sveikatos duomenų talpinimas
  lv: sertificēta veselības datu mitināšana
  mt: hosting iċċertifikat tad-data tas-saħħa
  nl: gecertificeerde hosting van zorgdata, NEN 7510
  pl: certyfikowany hosting danych medycznych
  pt: alojamento certificado de dados de saúde
  ro: găzduire certificată a datelor medicale
  sk: certifikovaný hosting zdravotných údajov
  sl: certificirano gostovanje zdravstvenih podatkov
  sv: certifierad lagring av hälsodata
  see: health data, cloud security certification

automotive information security:
  bg: TISAX, информационна сигурност в автомобилната индустрия
  cs: TISAX, bezpečnost informací v automobilovém průmyslu
  da: TISAX
  de: TISAX, Informationssicherheit Automobilindustrie, VDA ISA
  el: TISAX
  en: automotive information security, TISAX
  es: TISAX, seguridad de la información en automoción
  et: TISAX
  fi: TISAX
  fr: TISAX, sécurité de l'information automobile
  ga: TISAX
  hr: TISAX
  hu: TISAX, autóipari információbiztonság
  it: TISAX
  lt: TISAX
  lv: TISAX
  mt: TISAX
  nl: TISAX
  pl: TISAX
  pt: TISAX
  ro: TISAX
  sk: TISAX
  sl: TISAX
  sv: TISAX
  see: ISO 27001

code of conduct:
  bg: кодекс за поведение, етичен кодекс, правила за поведение
  cs: kodex chování, etický kodex, pravidla chování
  da: adfærdskodeks, etisk kodeks
  de: Verhaltenskodex, Verhaltensregeln, EU Cloud Code of Conduct
  el: κώδικας δεοντολογίας, κώδικας συμπεριφοράς, κώδικας ηθικής
  en: code of conduct, code of ethics, EU Cloud Code of Conduct, CISPE, ethics code, conduct rules
  es: código de conducta, código ético, código deontológico, normas de conducta, deontología
  et: käitumisjuhend, eetikakoodeks
  fi: käytännesäännöt, eettiset ohjeet
  fr: code de conduite, charte éthique, code de déontologie, charte, déontologie, règles de conduite
  ga: cód iompair, cód eitice
  hr: kodeks ponašanja, etički kodeks, pravila ponašanja
  hu: magatartási kódex, etikai kódex
  it: codice di condotta, codice etico, codice deontologico, codice di comportamento, deontologia
  lt: elgesio kodeksas, etikos kodeksas
  lv: rīcības kodekss, ētikas kodekss
  mt: kodiċi ta' kondotta, kodiċi ta' etika
  nl: gedragscode, ethische code
  pl: kodeks postępowania, kodeks etyki, kodeks etyczny, zasady postępowania
  pt: código de conduta, código de ética, código deontológico, deontologia
  ro: cod de conduită, cod de etică, cod deontologic, deontologie
  sk: kódex správania, etický kódex, pravidlá správania
  sl: kodeks ravnanja, etični kodeks, pravila vedenja
  sv: uppförandekod, etisk kod
  see: compliance, GDPR

guideline:
  bg: насоки, ръководство, добра практика, добри практики, указания, упътване, препоръки
  cs: pokyny, doporučení, osvědčené postupy, metodika, příručka, směrnice pro, příruček
  da: retningslinjer, vejledning, god praksis, guide, gode råd, best practice
  de: Leitlinie, Leitfaden, Handlungsempfehlung, Best Practice, Richtlinien, Ratgeber, Merkblatt
  el: κατευθυντήριες γραμμές, οδηγός εφαρμογής, βέλτιστη πρακτική, οδηγίες, καλές πρακτικές, κατευθυντήρια γραμμή
  en: guideline, guidelines, guidance, best practice, how-to, handbook, ?recommendations
  es: directrices, guía práctica, recomendaciones, buenas prácticas, ?guías, manual de buenas prácticas, pautas
  et: suunis, juhend, parim tava, hea tava, juhised, juhis, juhendid
  fi: suuntaviivat, suositus, hyvä käytäntö, ohjeistus, ohje, ?opas, käsikirja
  fr: lignes directrices, guide pratique, recommandations, bonnes pratiques, guide méthodologique, ?guide
  ga: treoirlínte, treoir phraiticiúil, dea-chleachtas, treoir, treoracha, treoirleabhar, treoirlíne
  hr: smjernice, preporuke, dobra praksa
  hu: iránymutatás, útmutató, ajánlás, bevált gyakorlat, irányelvek, segédlet, kalauz
  it: linee guida, raccomandazioni, buone pratiche, vademecum, guida pratica
  lt: gairės, rekomendacijos, geroji patirtis, metodika
  lv: vadlīnijas, ieteikumi, labā prakse, rokasgrāmata, metodika, rekomendācijas, ceļvedis
  mt: linji gwida, prattika tajba, gwida, istruzzjonijiet
  nl: richtsnoer, richtlijnen, handreiking, goede praktijk, leidraad, best practice
  pl: wytyczne, zalecenia, dobre praktyki, poradnik
  pt: orientações, linhas de orientação, boas práticas, diretrizes, ?guia, recomendações, guia prático
  ro: ghid practic, orientări, bune practici, ?ghid, ghiduri, ?recomandări, îndrumar
  sk: usmernenie, usmernenia, odporúčania, osvedčené postupy, metodika, príručka, pokyny
  sl: smernice, priporočila, dobra praksa, ?navodila, priročnik
  sv: riktlinjer, vägledning, rekommendationer, god praxis, guide, handledning, best practice
  see: standard, compliance

service level agreement:
  bg: споразумение за ниво на обслужване, SLA, гарантирано ниво
  cs: dohoda o úrovni služeb, SLA, garance dostupnosti
  da: serviceniveauaftale, serviceaftale, SLA, SLA-aftale, garanteret oppetid
  de: Dienstgütevereinbarung, Service-Level-Agreement, Servicelevel, SLA, SLAs, garantierte Verfügbarkeit
  el: συμφωνία επιπέδου υπηρεσιών, SLA, επίπεδο υπηρεσιών
  en: service level agreement, SLA, service level, SLAs, guaranteed uptime, uptime guarantee
  es: acuerdo de nivel de servicio, ANS, SLA, nivel de servicio, garantía de disponibilidad
  et: teenustaseme leping, teenustasemelepe, SLA
  fi: palvelutasosopimus, palvelutaso, SLA, SLA-sopimus, palvelutasosopimuksen, SLA-sopimuksen
  fr: accord de niveau de service, niveau de service, contrat de niveau de service, SLA, engagement de service, garantie de disponibilité, GTR
  ga: comhaontú leibhéal seirbhíse, SLA
  hr: ugovor o razini usluge, sporazum o razini usluga, SLA, razina usluge
  hu: szolgáltatási szint megállapodás, szolgáltatásiszint-megállapodás, SLA, SLA-szerződés, garantált rendelkezésre állás
  it: accordo sul livello di servizio, livello di servizio, SLA, garanzia di disponibilità
  lt: paslaugų lygio susitarimas, paslaugos lygio sutartis, SLA
  lv: pakalpojuma līmeņa vienošanās, pakalpojumu līmeņa līgums, SLA
  mt: ftehim dwar il-livell tas-servizz, SLA
  nl: dienstverleningsovereenkomst, serviceniveauovereenkomst, SLA, service level agreement, dienstenniveauovereenkomst
  pl: umowa o gwarantowanym poziomie świadczenia usług, umowa SLA, SLA, poziom usług, gwarancja dostępności
  pt: acordo de nível de serviço, SLA, nível de serviço, garantia de disponibilidade, ANS
  ro: acord privind nivelul serviciilor, SLA, nivel de servicii, disponibilitate garantată
  sk: dohoda o úrovni služieb, SLA, garancia dostupnosti
  sl: sporazum o ravni storitev, pogodba o ravni storitev, SLA, raven storitev
  sv: servicenivåavtal, tjänstenivåavtal, SLA, garanterad tillgänglighet, SLA-avtal
  see: availability, contract

testing laboratory:
  bg: изпитвателна лаборатория, изпитване на продукти, протокол от изпитване
  cs: zkušební laboratoř, zkoušení výrobků, zkušebna, zkušeben
  da: prøvningslaboratorium, produkttest, testlaboratorium, produktprøvning, prøvningslaboratorier, testlaboratorier
  de: Prüflabor, Prüfstelle, Produktprüfung, Labortest
  el: εργαστήριο δοκιμών, δοκιμή προϊόντων, εργαστηριακός έλεγχος, εργαστήριο ελέγχου
  en: testing laboratory, test laboratory, product testing, test report, test lab
  es: laboratorio de ensayos, ensayo de productos, laboratorio de pruebas, laboratorio acreditado
  et: katselabor, toodete katsetamine, toodete katsetamise
  fi: testauslaboratorio, tuotetestaus, testaus, testilaboratorio, tuotetestit, tuotetestauksen, testauksen
  fr: laboratoire d'essais, essais de produits, rapport d'essai, labo d'essai
  ga: saotharlann tástála, tástáil táirgí
  hr: ispitni laboratorij, ispitivanje proizvoda
  hu: vizsgálólaboratórium, termékvizsgálat, bevizsgálás, vizsgálólabor, vizsgálólaboratóriumok, termékvizsgálatok
  it: laboratorio di prova, prove sui prodotti, laboratori di prova
  lt: bandymų laboratorija, gaminių bandymai
  lv: testēšanas laboratorija, izstrādājumu testēšana
  mt: laboratorju tal-ittestjar, ittestjar tal-prodotti
  nl: testlaboratorium, keuringsinstantie, producttest, keuring, testlab, keuringsdienst, testlaboratoria
  pl: laboratorium badawcze, badanie wyrobów, badania laboratoryjne
  pt: laboratório de ensaios, ensaio de produtos, laboratório de testes, laboratório acreditado
  ro: laborator de încercări, testarea produselor, laborator de testare
  sk: skúšobné laboratórium, skúšobňa, skúšanie výrobkov
  sl: preskusni laboratorij, preskušanje izdelkov
  sv: provningslaboratorium, provning, produktprovning, provlaboratorium, testlabb, provningslaboratorier, provlaboratorier
  see: accreditation, conformity assessment

inspection:
  bg: инспекция, проверка на място, контролен орган, проверка, ?контрол, инспектор
  cs: inspekce, kontrola, kontrolní zpráva, inspektor
  da: inspektion, tilsyn, kontrolbesøg, ?kontrol, inspicere, besigtigelse, eftersyn
  de: Inspektion, Kontrolle, Kontrollbericht, Begehung, prüfen, Überprüfung
  el: επιθεώρηση, επιθεωρητής, επιτόπιος έλεγχος
  en: inspection, inspector, inspection report
  es: inspección, inspector, inspecciones, revisión técnica
  et: inspekteerimine, kontrollkäik, järelevalvekontroll, inspekteerija, kontrollimine, inspektor, inspekteerimise
  fi: tarkastus, tarkastaja, tarkastuskertomus, tarkastaa, tarkastukset, tarkistus, tarkastuskertomuksen
  fr: inspection, inspecteur, rapport d'inspection, contrôle réglementaire, visite de contrôle
  ga: cigireacht, cigire, tuarascáil chigireachta, cigirí, cigireachtaí, HIQA
  hr: inspekcija, inspektor, inspekcijski nadzor, inspektorat, ?nadzor, ?kontrola, ?pregled
  hu: ellenőrzés, felügyeleti ellenőrzés, helyszíni ellenőrzés, ellenőrizni, szemle, ?vizsgálat, ?vizsgálatok
  it: ispezione, ispettore, controllo ispettivo, sopralluogo
  lt: patikrinimas, inspektavimas, inspektorius, patikra, tikrinimas, inspekcija
  lv: inspekcija, pārbaude, inspektors, apsekošana, pārbaužu
  mt: spezzjoni, spettur, spezzjonijiet, spezzjonar
  nl: inspectie, inspecteur, inspectierapport, controle, keuren, inspecteren, controleren
  pl: inspekcja, kontrola, inspektor, kontroler, ?przegląd
  pt: inspeção, inspetor, fiscalização, inspeções, vistoria, inspecionar
  ro: inspecție, inspector, control la fața locului, verificare la fața locului
  sk: inšpekcia, kontrola, inšpektor, revízia, inšpekcií, revízií
  sl: inšpekcija, inšpektor, inšpekcijski nadzor, inšpektorat, ?nadzor, ?pregled, ?kontrola
  sv: inspektion, tillsyn, inspektör, ?kontroll, inspektera, besiktning
  see: audit, supervisory authority

FAIR data:
  bg: принципи FAIR, FAIR данни
  cs: principy FAIR, FAIR data
  da: FAIR-principper, FAIR-data
  de: FAIR-Prinzipien, FAIR-Daten
  el: αρχές FAIR, δεδομένα FAIR
  en: FAIR principles
  es: datos FAIR, principios FAIR
  et: FAIR-andmed, FAIR-põhimõtted
  fi: FAIR-periaatteet, FAIR-data
  fr: données FAIR, principes FAIR
  ga: sonraí FAIR, prionsabail FAIR
  hr: načela FAIR, FAIR podaci
  hu: FAIR-elvek, FAIR-adatok
  it: dati FAIR, principi FAIR
  lt: FAIR principai, FAIR duomenys
  lv: FAIR principi, FAIR dati
  mt: data FAIR, prinċipji FAIR
  nl: FAIR-data, FAIR-principes
  pl: dane FAIR, zasady FAIR
  pt: dados FAIR, princípios FAIR
  ro: date FAIR, principii FAIR
  sk: princípy FAIR, FAIR údaje
  sl: načela FAIR, podatki FAIR
  sv: FAIR-principerna, FAIR-data
  see: research data, open data, data quality

data provenance:
  bg: произход на данните, проследимост на данните
  cs: původ dat, provenience dat
  da: dataproveniens, datas oprindelse
  de: Datenherkunft, Datenprovenienz, Herkunftsnachweis von Daten
  el: προέλευση δεδομένων
  en: data provenance, data lineage, data origin
  es: procedencia de los datos, linaje de datos, origen de los datos, trazabilidad de datos, data lineage
  et: andmete päritolu
  fi: datan alkuperä, tiedon alkuperä
  fr: provenance des données, traçabilité des données, lignage des données, origine des données, data lineage
  ga: bunús sonraí, foinse sonraí
  hr: podrijetlo podataka, porijeklo podataka
  hu: adatok eredete, adateredet, adateredetek
  it: provenienza dei dati, origine dei dati, data lineage
  lt: duomenų kilmė
  lv: datu izcelsme
  mt: provenjenza tad-data, oriġini tad-data
  nl: dataherkomst, herkomst van gegevens
  pl: pochodzenie danych, źródło pochodzenia danych
  pt: proveniência dos dados, origem dos dados, linhagem de dados
  ro: proveniența datelor, originea datelor
  sk: pôvod údajov, pôvod dát
  sl: izvor podatkov, poreklo podatkov
  sv: dataproveniens, datans ursprung, datahärkomst
  see: data quality, data governance

data centre certification:
  bg: сертифициране на центрове за данни, EN 50600
  cs: certifikace datových center, Tier III, EN 50600
  da: certificering af datacentre, EN 50600
  de: Rechenzentrumszertifizierung, Tier III, EN 50600
  el: πιστοποίηση κέντρων δεδομένων, EN 50600
  en: data centre certification, Tier III, EN 50600, Uptime Institute
  es: certificación de centros de datos, Tier III, EN 50600, Tier IV, Uptime Institute
  et: andmekeskuse sertifitseerimine, EN 50600, andmekeskuse sertifitseerimise
  fi: konesalin sertifiointi, EN 50600
  fr: certification des centres de données, Tier III, EN 50600, Tier IV, Tier 3, Uptime Institute
  ga: deimhniú ionaid sonraí, EN 50600
  hr: certifikacija podatkovnih centara, EN 50600
  hu: adatközpont-tanúsítás, EN 50600
  it: certificazione dei data center, Tier III, EN 50600, Tier IV, Uptime Institute
  lt: duomenų centrų sertifikavimas, EN 50600
  lv: datu centru sertifikācija, EN 50600
  mt: ċertifikazzjoni taċ-ċentri tad-data, EN 50600
  nl: datacentercertificering, Tier III, EN 50600
  pl: certyfikacja centrów danych, Tier III, EN 50600
  pt: certificação de centros de dados, Tier III, EN 50600, Tier IV, Uptime Institute
  ro: certificarea centrelor de date, EN 50600, Tier III, Tier IV
  sk: certifikácia dátových centier, EN 50600
  sl: certificiranje podatkovnih centrov, EN 50600
  sv: certifiering av datacenter, EN 50600
  see: data centre, certification

standardisation body:
  bg: организация за стандартизация, ISO, CEN, БИС
  cs: normalizační organizace, ISO, CEN, ÚNMZ
  da: standardiseringsorganisation, Dansk Standard, ISO, CEN
  de: Normungsorganisation, DIN, ISO, CEN
  el: οργανισμός τυποποίησης, ΕΛΟΤ, ISO, CEN
  en: standardisation body, standards organisation, ISO, CEN, ETSI
  es: organismo de normalización, UNE, ISO, CEN
  et: standardiorganisatsioon, ISO, CEN
  fi: standardointijärjestö, SFS, ?ISO, CEN
  fr: organisme de normalisation, AFNOR, ISO, CEN, comité de normalisation
  ga: comhlacht caighdeánaithe, ISO, CEN
  hr: normizacijsko tijelo, ISO, CEN, HZN
  hu: szabványügyi szervezet, ISO, CEN
  it: ente di normazione, UNI, ISO, CEN, ente normatore
  lt: standartizacijos organizacija, ISO, CEN
  lv: standartizācijas organizācija, ISO, CEN
  mt: korp ta' standardizzazzjoni, ISO, CEN
  nl: normalisatie-instituut, NEN, ISO, CEN
  pl: organizacja normalizacyjna, PKN, ISO, CEN, Polski Komitet Normalizacyjny
  pt: organismo de normalização, ISO, CEN, IPQ, ABNT, organismo de normas
  ro: organism de standardizare, ASRO, ISO, CEN
  sk: normalizačná organizácia, ISO, CEN, ÚNMS
  sl: organizacija za standardizacijo, SIST, ISO, CEN
  sv: standardiseringsorgan, SIS, ISO, CEN
  see: standard

cloud privacy standard:
  bg: ISO 27017, ISO 27018
  cs: ISO 27017, ISO 27018
  da: ISO 27017, ISO 27018
  de: ISO 27017, ISO 27018
  el: ISO 27017, ISO 27018
  en: cloud privacy standard, ISO 27017, ISO 27018
  es: ISO 27017, ISO 27018
  et: ISO 27017, ISO 27018
  fi: ISO 27017, ISO 27018
  fr: ISO 27017, ISO 27018
  ga: ISO 27017, ISO 27018
  hr: ISO 27017, ISO 27018
  hu: ISO 27017, ISO 27018
  it: ISO 27017, ISO 27018
  lt: ISO 27017, ISO 27018
  lv: ISO 27017, ISO 27018
  mt: ISO 27017, ISO 27018
  nl: ISO 27017, ISO 27018
  pl: ISO 27017, ISO 27018
  pt: ISO 27017, ISO 27018
  ro: ISO 27017, ISO 27018
  sk: ISO 27017, ISO 27018
  sl: ISO 27017, ISO 27018
  sv: ISO 27017, ISO 27018
  see: ISO 27001, cloud security certification, data protection certification

cybersecurity framework:
  bg: рамка за киберсигурност, NIST
  cs: rámec kybernetické bezpečnosti, NIST
  da: cybersikkerhedsramme, NIST, CIS18
  de: Cybersicherheitsrahmen, NIST, CIS Controls
  el: πλαίσιο κυβερνοασφάλειας, NIST
  en: cybersecurity framework, NIST, CIS controls, security controls
  es: marco de ciberseguridad, NIST, controles de seguridad
  et: küberturvalisuse raamistik, NIST
  fi: kyberturvallisuuden viitekehys, Kybermittari, NIST
  fr: cadre de cybersécurité, NIST, mesures de sécurité
  ga: creat cibearshlándála, NIST
  hr: okvir kibernetičke sigurnosti, NIST
  hu: kiberbiztonsági keretrendszer, NIST
  it: framework nazionale per la cybersecurity, quadro di cibersicurezza, NIST
  lt: kibernetinio saugumo sistema, NIST
  lv: kiberdrošības ietvars, NIST
  mt: qafas taċ-ċibersigurtà, NIST
  nl: cyberbeveiligingskader, NIST, CyberFundamentals
  pl: ramy cyberbezpieczeństwa, NIST
  pt: quadro de cibersegurança, NIST
  ro: cadru de securitate cibernetică, NIST
  sk: rámec kybernetickej bezpečnosti, NIST
  sl: okvir kibernetske varnosti, NIST
  sv: ramverk för cybersäkerhet, NIST
  see: IT baseline protection, ISO 27001

provider switching:
  bg: смяна на доставчик, смяна на доставчика на облачни услуги
  cs: změna poskytovatele, přechod k jinému poskytovateli, změnit dodavatele, exit plán
  da: leverandørskift, skift af udbyder, skifte leverandør, skifte udbyder, exitstrategi, exitplan
  de: Anbieterwechsel, Cloud-Wechsel, Exit-Strategie, Anbieter wechseln, ?Wechsel, Cloud wechseln
  el: αλλαγή παρόχου, μεταφορά σε πάροχο, αλλάζω πάροχο
  en: provider switching, switching provider, cloud exit, exit strategy, change provider, migrate provider, switch supplier
  es: cambiar de proveedor, cambio de compañía, plan de salida
  et: teenusepakkuja vahetamine, pakkuja vahetus
  fi: palveluntarjoajan vaihto, toimittajan vaihto, toimittajan vaihtaminen, vaihtaa palveluntarjoajaa, exit-suunnitelma
  fr: changement de fournisseur, changement de prestataire, changer d'opérateur, changer d'hébergeur
  ga: athrú soláthraí
  hr: promjena pružatelja usluga, promjena operatora, zamjena dobavljača
  hu: szolgáltatóváltás, szolgáltató váltása, szolgáltatót váltani, kilépési stratégia
  it: cambio di fornitore, strategia di uscita, cambiare gestore
  lt: tiekėjo keitimas, paslaugų teikėjo keitimas, keisti tiekėją
  lv: pakalpojumu sniedzēja maiņa, mainīt operatoru, mainīt pakalpojumu sniedzēju
  mt: bidla ta' fornitur
  nl: overstappen van aanbieder, overstappen van provider, exitstrategie, overstappen, wisselen van leverancier, exitplan
  pl: zmiana dostawcy, strategia wyjścia, exit plan, zmienić dostawcę
  pt: mudança de fornecedor, estratégia de saída, mudar de fornecedor, mudar de operador, trocar de fornecedor
  ro: schimbarea furnizorului
  sk: zmena poskytovateľa, zmena dodávateľa
  sl: menjava ponudnika, zamenjava ponudnika
  sv: leverantörsbyte, byte av leverantör, exitstrategi, byta leverantör, byta molntjänst, exitplan
  see: vendor lock-in, data portability, Data Act

customer review:
  bg: отзиви на клиенти, потребителски отзиви, оценка, отзиви, мнения, ревюта, ревю
  cs: recenze, hodnocení zákazníků, hodnocení, recenze zákazníků, zkušenosti, názory
  da: anmeldelse, kundeanmeldelse, brugeranmeldelse, Trustpilot, erfaringer, bedømmelse
  de: Kundenbewertung, Bewertung, Rezension, Testbericht, Erfahrungen, Erfahrungsberichte, Kundenmeinungen
  el: κριτική πελατών, αξιολόγηση πελατών, κριτικές, αξιολογήσεις χρηστών, σχόλια πελατών, ανατροφοδότηση
  en: customer review, rating, review, testimonials, customer feedback, ?feedback
  es: opinión de clientes, reseña, valoración, ?opiniones, valoraciones, comentarios de clientes
  et: kliendi arvustus, hinnang, arvustus, arvustused, klientide tagasiside
  fi: asiakasarvio, arvostelu, arviot, kokemuksia, asiakaskokemus, käyttäjäarviot, asiakaskokemuksen
  fr: avis clients, évaluation client, notation, commentaires clients, avis en ligne, note client, ?avis
  ga: léirmheas custaiméara, rátáil, léirmheas, léirmheasanna, tuairimí custaiméirí, rátála, léirmhis
  hr: recenzija, ocjena korisnika, iskustva korisnika, mišljenja, ?ocjene
  hu: vásárlói vélemény, ügyfélértékelés, vélemények, tapasztalatok, felhasználói vélemények, értékelések
  it: recensione, recensioni dei clienti, valutazione, opinioni dei clienti, ?feedback
  lt: klientų atsiliepimai, atsiliepimas, apžvalga, įvertinimai, grįžtamasis ryšys
  lv: klientu atsauksmes, atsauksme, vērtējumi
  mt: reċensjoni, valutazzjoni tal-klijenti, reviews, opinjonijiet tal-klijenti
  nl: klantbeoordeling, recensie, beoordeling, reviews, ervaringen, klantervaringen, recensies
  pl: opinia klienta, opinie klientów, recenzja, ?oceny, opinie, komentarze klientów, informacja zwrotna
  pt: avaliação de clientes, opinião de clientes, crítica, ?avaliações, comentários de clientes, ?opiniões, ?opinião
  ro: recenzie, părerea clienților, evaluarea clienților, păreri, review, opinii clienți
  sk: recenzia, hodnotenie zákazníkov, hodnotenie, skúsenosti, názory zákazníkov, recenzií
  sl: mnenje strank, ocena strank, ocena uporabnikov, mnenja, recenzija, izkušnje strank
  sv: kundomdöme, recension, omdöme, kundbetyg, erfarenheter, betyg från kunder
  see: quality label, customer satisfaction

customer satisfaction:
  bg: удовлетвореност на клиентите, проучване на удовлетвореността, доволни клиенти, NPS
  cs: spokojenost zákazníků, průzkum spokojenosti, spokojenost, NPS
  da: kundetilfredshed, brugertilfredshed, tilfredshedsundersøgelse, tilfredse kunder, NPS
  de: Kundenzufriedenheit, Zufriedenheitsumfrage
  el: ικανοποίηση πελατών, έρευνα ικανοποίησης, ικανοποιημένοι πελάτες
  en: customer satisfaction, satisfaction survey, user satisfaction, NPS, happy customers, ?satisfaction
  es: satisfacción del cliente, encuesta de satisfacción, ?satisfacción, NPS, satisfacción de usuarios
  et: kliendirahulolu, rahulolu-uuring, rahulolu, kliendiküsitlus, kliendiküsitlused
  fi: asiakastyytyväisyys, tyytyväisyyskysely, tyytyväiset asiakkaat, NPS, asiakastyytyväisyyden
  fr: satisfaction client, enquête de satisfaction, satisfaction des usagers, satisfaction, NPS
  ga: sástacht custaiméirí, suirbhé sástachta
  hr: zadovoljstvo korisnika, anketa o zadovoljstvu, zadovoljstvo, NPS, zadovoljstvo kupaca
  hu: ügyfél-elégedettség, elégedettségi felmérés, elégedett ügyfelek, NPS
  it: soddisfazione del cliente, indagine di soddisfazione, soddisfazione degli utenti, customer satisfaction, NPS
  lt: klientų pasitenkinimas, pasitenkinimo apklausa, klientų apklausa
  lv: klientu apmierinātība, apmierinātības aptauja, klientu aptauja
  mt: sodisfazzjon tal-klijenti
  nl: klanttevredenheid, tevredenheidsonderzoek, tevreden klanten, NPS
  pl: satysfakcja klienta, badanie satysfakcji, zadowolenie klienta, NPS
  pt: satisfação do cliente, inquérito de satisfação, ?satisfação, NPS, pesquisa de satisfação
  ro: satisfacția clienților, sondaj de satisfacție, ?satisfacție, clienți mulțumiți, NPS
  sk: spokojnosť zákazníkov, prieskum spokojnosti, spokojnosť, NPS
  sl: zadovoljstvo strank, anketa o zadovoljstvu, zadovoljstvo, NPS
  sv: kundnöjdhet, nöjdhetsundersökning, brukarundersökning, nöjda kunder, NKI
  see: customer review, survey

ranking:
  bg: класация, ранглиста, сравнение на доставчици, топ 10, най-добрите, класиране
  cs: žebříček, srovnání poskytovatelů, pořadí, srovnání firem, nejlepší, žebříčku, hodnocení firem
  da: rangliste, sammenligning af udbydere, topliste, ranking, ?bedst
  de: Rangliste, Ranking, Anbietervergleich, Top 10, Bestenliste, ?beste
  el: κατάταξη, σύγκριση παρόχων, βαθμολόγηση, λίστα κατάταξης
  en: ranking, league table, provider comparison, top 10
  es: clasificación de proveedores, ranking, comparativa, clasificaciones, top 10, comparativas
  et: edetabel, pakkujate võrdlus, pingerida, edetabelid, reiting
  fi: ranking, sijoituslista, palveluntarjoajien vertailu, ?paras, top 10, rankinglista
  fr: classement, palmarès, comparatif, top 10, comparatifs, ?meilleur
  ga: rangú, comparáid soláthraithe, rangaithe
  hr: rang-lista, usporedba pružatelja, rangiranje, ljestvica, najbolji
  hu: rangsor, szolgáltatók összehasonlítása, toplista, ranglista, ?legjobb
  it: graduatoria, classifica, confronto tra fornitori, ?migliori, top 10
  lt: reitingas, tiekėjų palyginimas, topas, geriausių sąrašas
  lv: rangs, reitings, piedāvātāju salīdzinājums, tops
  mt: klassifika, tqabbil ta' fornituri
  nl: ranglijst, vergelijking van aanbieders, top 10, ranking, ?beste
  pl: ranking, porównanie dostawców, zestawienie, lista najlepszych
  pt: ranking, comparação de fornecedores, rankings, ?classificação, top 10
  ro: clasament, compararea furnizorilor, top 10
  sk: rebríček, porovnanie poskytovateľov, poradie, najlepší
  sl: lestvica, primerjava ponudnikov, rangiranje, najboljši
  sv: rankning, leverantörsjämförelse, topplista, ranking, ?bäst
  see: customer review

award:
  bg: награда, отличие, конкурс за награда, победител, медал, отличия
  cs: ocenění, cena za inovace, vyznamenání, vítěz soutěže, medaile
  da: udmærkelse, hædersbevisning, prisuddeling, prisvinder
  de: Auszeichnung, Preisträger, Ehrung, Awards, Preisverleihung
  el: βραβείο, διάκριση, βράβευση, διακρίσεις βραβείων
  en: award, prize, prize winner, competition prize
  es: premio, galardón, premios, concurso con premio
  et: auhind, tunnustus, auhinnad, preemia, auhindu
  fi: palkinto, tunnustuspalkinto, palkinnot, palkitseminen, voittaja, tunnustuspalkinnon, palkitsemisen
  fr: récompense, prix et distinctions, lauréat, trophée, ?concours, médaille
  ga: gradam, duais, gradaim, duaiseanna
  hr: nagrada, priznanje, pobjednik, medalja, pobjednici
  hu: díj, kitüntetés, elismerés, díjazott, díjátadó
  it: premio, premi, riconoscimento, ?concorso a premi, premiazione, vincitore
  lt: apdovanojimas, premija, prizas
  lv: balva, apbalvojums, godalga
  mt: premju, unur
  nl: onderscheiding, prijswinnaar, award, prijsuitreiking
  pl: nagroda, wyróżnienie, laureat, wygrana, medal, laureaci
  pt: prêmio, galardão, distinção, ?concurso, vencedores
  ro: premiu, distincție, premii, concurs cu premii
  sk: ocenenie, vyznamenanie, laureát, víťaz súťaže, medaila
  sl: nagrada, priznanje, zmagovalec, medalja, zmagovalca
  sv: utmärkelse, pristagare, prisutdelning, vinnare
  see: quality label

maturity model:
  bg: модел на зрялост, самооценка
  cs: model zralosti, sebehodnocení, kontrolní seznam, checklist
  da: modenhedsmodel, selvevaluering, tjekliste, selvtest
  de: Reifegradmodell, Reifegrad, Selbstbewertung, Checkliste, Selbsttest
  el: μοντέλο ωριμότητας, αυτοαξιολόγηση, checklist, ψηφιακή ωριμότητα
  en: maturity model, maturity assessment, self-assessment, checklist
  es: modelo de madurez, autoevaluación, lista de verificación, checklist, autodiagnóstico, lista de comprobación
  et: küpsusmudel, enesehindamine, kontrollnimekiri, digiküpsus, checklist, küpsusmudeli, enesehindamise
  fi: kypsyysmalli, itsearviointi, tarkistuslista, tarkastuslista, itsetesti, checklist, itsearvioinnin
  fr: modèle de maturité, auto-évaluation, liste de contrôle, checklist, check-list, autodiagnostic
  ga: samhail aibíochta, féinmheasúnú, seicliosta, féinmheasúnaithe
  hr: model zrelosti, samoprocjena, kontrolna lista
  hu: érettségi modell, önértékelés, ellenőrző lista, ellenőrzőlista, checklist, önteszt, öntesztek
  it: modello di maturità, autovalutazione, lista di controllo, checklist, check list
  lt: brandos modelis, savęs vertinimas, kontrolinis sąrašas
  lv: brieduma modelis, pašnovērtējums, kontrolsaraksts
  mt: mudell ta' maturità, awtovalutazzjoni, lista ta' kontroll
  nl: volwassenheidsmodel, zelfevaluatie, checklist, zelftest, maturiteitsmodel
  pl: model dojrzałości, samoocena, lista kontrolna, checklista
  pt: modelo de maturidade, autoavaliação, lista de verificação, checklist, autodiagnóstico, lista de controlo
  ro: model de maturitate, autoevaluare, listă de verificare, checklist, listă de control
  sk: model zrelosti, sebahodnotenie, kontrolný zoznam
  sl: model zrelosti, samoocena, kontrolni seznam
  sv: mognadsmodell, självutvärdering, checklista, självtest, mognadsmätning
  see: audit, governance

recognition of qualifications:
  bg: признаване на квалификации, професионална квалификация, признаване на диплома, легализация на диплома
  cs: uznávání kvalifikací, odborná kvalifikace, nostrifikace, uznání diplomu, uznání vzdělání
  da: anerkendelse af kvalifikationer, faglig kvalifikation, anerkendelse af eksamen, udenlandsk uddannelse, autorisation
  de: Anerkennung von Abschlüssen, Berufsqualifikation, Personenzertifizierung, Anerkennung, Anerkennung ausländischer Abschlüsse
  el: αναγνώριση προσόντων, ΔΟΑΤΑΠ, αναγνώριση πτυχίων
  en: recognition of qualifications, professional qualification, diploma recognition, foreign diploma, degree recognition, recognised qualifications
  es: reconocimiento de cualificaciones, homologación de títulos, cualificación profesional, homologar título, convalidación, títulos extranjeros, equivalencia de títulos
  et: kutsekvalifikatsiooni tunnustamine, kutsetunnistus, diplomi tunnustamine, kutsetunnistused
  fi: ammattipätevyyden tunnustaminen, ammattipätevyys, ammattipätevyyden
  fr: reconnaissance des qualifications, reconnaissance des diplômes, équivalence de diplôme, diplôme étranger, ENIC-NARIC
  ga: aitheantas cáilíochtaí, cáilíocht ghairmiúil, aitheantas céimeanna, QQI
  hr: priznavanje kvalifikacija, stručna kvalifikacija, nostrifikacija, priznavanje diplome
  hu: képesítések elismerése, szakmai képesítés, diploma elismertetése, honosítás, külföldi diploma
  it: riconoscimento delle qualifiche, riconoscimento dei titoli, equipollenza titoli, titoli esteri, CIMEA
  lt: kvalifikacijų pripažinimas, profesinė kvalifikacija, diplomo pripažinimas, SKVC
  lv: kvalifikācijas atzīšana, profesionālā kvalifikācija, diploma atzīšana, AIC
  mt: rikonoxximent tal-kwalifiki, kwalifika professjonali, MQRIC
  nl: erkenning van diploma's, beroepskwalificatie, diplomawaardering, diploma erkennen, buitenlands diploma
  pl: uznawanie kwalifikacji, kwalifikacje zawodowe, nostryfikacja, uznanie dyplomu, uznanie kwalifikacji
  pt: reconhecimento de qualificações, reconhecimento de diplomas, equivalência de diplomas, diploma estrangeiro, reconhecimento de graus, validação de diploma
  ro: recunoașterea calificărilor, echivalare diplomă, recunoaștere diplomă, echivalare studii, CNRED, diplomă străină
  sk: uznávanie kvalifikácií, odborná kvalifikácia, uznanie diplomu, nostrifikácia, nostrifikácií
  sl: priznavanje kvalifikacij, poklicna kvalifikacija, nostrifikacija, priznanje diplome
  sv: erkännande av kvalifikationer, yrkeskvalifikation, validera utländsk examen, UHR, utländsk utbildning
  see: profession, vocational training

conformance test:
  bg: тест за съответствие, валидатор, валидиране
  cs: test shody, validátor, validace
  da: overensstemmelsestest, validator, validering
  de: Konformitätstest, Validator, Validierung
  el: δοκιμή συμμόρφωσης, επικύρωση, εργαλείο επικύρωσης
  en: conformance test, validator, validation, conformity test
  es: prueba de conformidad, validador, validación
  et: vastavustest, valideerimine, validaator, vastavustesti, valideerimise
  fi: vaatimustenmukaisuustesti, validointi, validaattori, validoinnin
  fr: test de conformité, validateur, validation
  ga: tástáil comhréireachta, bailíochtú, bailíochtóir, bailíochtaithe, bailíochtóirí, bailíochtóra
  hr: ispitivanje sukladnosti, validacija, validator
  hu: megfelelőségi teszt, validálás, validátor
  it: test di conformità, validatore, validazione
  lt: atitikties testas, validavimas, patvirtinimo priemonė
  lv: atbilstības tests, validēšana, validators
  mt: test ta' konformità, validazzjoni, validatur
  nl: conformiteitstest, validatie, validator
  pl: test zgodności, walidacja, walidator
  pt: teste de conformidade, validação, validador, validações
  ro: test de conformitate, validare, validator
  sk: test zhody, validácia, validátor, validácií
  sl: preskus skladnosti, validacija, validator
  sv: konformitetstest, validering, valideringsverktyg
  see: interoperability, conformity assessment

type approval:
  bg: одобряване на типа, хомологация
  cs: schválení typu, homologace
  da: typegodkendelse
  de: Typgenehmigung, Bauartzulassung, Homologation
  el: έγκριση τύπου
  en: type approval, homologation
  es: homologación, homologación de tipo, homologar vehículo, homologado
  et: tüübikinnitus, tüübikinnitused
  fi: tyyppihyväksyntä
  fr: homologation, réception par type, véhicule homologué, homologué
  ga: cineálcheadú, cineálcheadaithe
  hr: homologacija, odobrenje tipa
  hu: típusjóváhagyás
  it: omologazione
  lt: tipo patvirtinimas, homologacija
  lv: tipa apstiprinājums
  mt: approvazzjoni tat-tip
  nl: typegoedkeuring
  pl: homologacja, homologacja typu, świadectwo homologacji
  pt: homologação de tipo, homologação, homologar, homologações
  ro: omologare de tip, omologare, omologări
  sk: typové schválenie, homologácia
  sl: homologacija, odobritev tipa
  sv: typgodkännande
  see: conformity assessment, vehicle registration

green building certification:
  bg: сертифициране на сгради, зелена сграда, BREEAM, LEED
  cs: certifikace budov, zelená budova, BREEAM, LEED
  da: bygningscertificering, bæredygtigt byggeri
  de: Gebäudezertifizierung, DGNB, nachhaltiges Bauen
  el: πιστοποίηση κτιρίων, πράσινο κτίριο, LEED, BREEAM
  en: green building certification, LEED, BREEAM, sustainable building
  es: certificación de edificios, edificio sostenible, LEED, BREEAM, edificios verdes, construcción sostenible
  et: hoone sertifitseerimine, rohemärgis hoonele
  fi: rakennuksen ympäristösertifiointi, kestävä rakentaminen
  fr: certification des bâtiments, HQE, bâtiment durable, BREEAM, LEED, bâtiment HQE
  ga: deimhniú foirgneamh glas, foirgneamh inbhuanaithe
  hr: certifikacija zgrada, zelena gradnja, BREEAM, LEED, održiva gradnja
  hu: épületminősítés, zöld épület
  it: certificazione degli edifici, edilizia sostenibile, LEED, BREEAM, Casaclima, bioedilizia
  lt: pastatų tvarumo sertifikavimas, tvarus pastatas
  lv: ēku ilgtspējas sertifikācija, zaļā ēka
  mt: ċertifikazzjoni tal-bini, bini sostenibbli
  nl: gebouwcertificering, duurzaam bouwen, BREEAM
  pl: certyfikacja budynków, zielone budownictwo, BREEAM, LEED
  pt: certificação de edifícios, construção sustentável, LEED, BREEAM, edifícios sustentáveis
  ro: certificarea clădirilor, clădire verde, LEED, BREEAM, clădiri verzi
  sk: certifikácia budov, zelená budova, BREEAM, LEED
  sl: certificiranje stavb, trajnostna gradnja, BREEAM, LEED
  sv: miljöcertifierad byggnad, Miljöbyggnad, hållbart byggande
  see: construction, eco-label

corporate social responsibility:
  bg: корпоративна социална отговорност, КСО, социална отговорност
  cs: společenská odpovědnost firem, CSR, společenská odpovědnost
  da: samfundsansvar, virksomheders samfundsansvar, CSR
  de: gesellschaftliche Verantwortung, Unternehmensverantwortung, CSR, soziale Verantwortung
  el: εταιρική κοινωνική ευθύνη, ΕΚΕ, κοινωνική ευθύνη, ESG
  en: corporate social responsibility, CSR, social responsibility, sustainable company, corporate citizenship
  es: responsabilidad social corporativa, responsabilidad social, RSC, RSE, responsabilidad corporativa
  et: ettevõtte ühiskondlik vastutus, vastutustundlik ettevõtlus, vastutustundlikkus
  fi: yritysvastuu, yhteiskuntavastuu
  fr: responsabilité sociétale des entreprises, responsabilité sociale, RSE, politique RSE, mécénat d'entreprise, entreprise responsable
  ga: freagracht shóisialta chorparáideach
  hr: društveno odgovorno poslovanje, DOP, CSR
  hu: vállalati társadalmi felelősségvállalás, CSR
  it: responsabilità sociale d'impresa, responsabilità sociale, RSI, CSR, responsabilità sociale aziendale
  lt: įmonių socialinė atsakomybė, ĮSA, socialinė atsakomybė
  lv: korporatīvā sociālā atbildība, KSA, sociālā atbildība
  mt: responsabbiltà soċjali korporattiva
  nl: maatschappelijk verantwoord ondernemen, MVO
  pl: społeczna odpowiedzialność biznesu, CSR, odpowiedzialny biznes
  pt: responsabilidade social das empresas, responsabilidade social, RSE, responsabilidade social corporativa, RSC
  ro: responsabilitate socială corporativă, responsabilitate socială, RSC, CSR, responsabilitate corporativă
  sk: spoločenská zodpovednosť firiem, CSR, spoločenská zodpovednosť
  sl: družbena odgovornost podjetij, družbena odgovornost, CSR
  sv: företagens samhällsansvar, socialt ansvar, CSR
  see: sustainability reporting, supply chain due diligence

IT service management:
  bg: управление на ИТ услуги, ITIL, ISO 20000
  cs: řízení IT služeb, ITIL, ISO 20000
  da: it-servicestyring, ITIL, ISO 20000
  de: IT-Servicemanagement, ITIL, ISO 20000, IT-Service
  el: διαχείριση υπηρεσιών πληροφορικής, ITIL, ISO 20000
  en: IT service management, ITIL, ISO 20000
  es: gestión de servicios de TI, ITIL, ISO 20000
  et: IT-teenuste juhtimine, ITIL, ISO 20000
  fi: IT-palvelunhallinta, ITIL, ISO 20000
  fr: gestion des services informatiques, ITIL, ISO 20000
  ga: bainistíocht seirbhísí TF, ITIL, ISO 20000
  hr: upravljanje IT uslugama, ITIL, ISO 20000
  hu: IT-szolgáltatásmenedzsment, ITIL, ISO 20000
  it: gestione dei servizi IT, ITIL, ISO 20000
  lt: IT paslaugų valdymas, ITIL, ISO 20000
  lv: IT pakalpojumu pārvaldība, ITIL, ISO 20000
  mt: ġestjoni tas-servizzi tal-IT, ITIL, ISO 20000
  nl: IT-servicemanagement, ITIL, ISO 20000
  pl: zarządzanie usługami IT, ITIL, ISO 20000, obsługa IT
  pt: gestão de serviços de TI, ITIL, ISO 20000
  ro: managementul serviciilor IT, ITIL, ISO 20000
  sk: riadenie IT služieb, ITIL, ISO 20000
  sl: upravljanje storitev IT, ITIL, ISO 20000
  sv: IT-tjänstehantering, ITIL, ISO 20000
  see: IT operations, service level agreement

supplier assessment:
  bg: оценка на доставчици, квалификация на доставчици
  cs: hodnocení dodavatelů, kvalifikace dodavatelů
  da: leverandørvurdering, leverandørstyring
  de: Lieferantenbewertung, Präqualifikation, Dienstleistersteuerung, Lieferantenaudit
  el: αξιολόγηση προμηθευτών, προεπιλογή προμηθευτών
  en: supplier assessment, vendor assessment, prequalification, third-party risk, supplier evaluation, supplier audit
  es: evaluación de proveedores, clasificación de contratistas, riesgo de terceros, homologación de proveedores, evaluar proveedores
  et: tarnijate hindamine, hankijate hindamine, tarnijate hindamise, hankijate hindamise
  fi: toimittajien arviointi, toimittajariski
  fr: évaluation des fournisseurs, qualification des fournisseurs, risque tiers, audit fournisseur
  ga: measúnú soláthraithe, réamhcháiliú, réamhcháilithe
  hr: ocjena dobavljača, pretkvalifikacija
  hu: beszállítóértékelés, beszállítói minősítés
  it: valutazione dei fornitori, qualificazione dei fornitori
  lt: tiekėjų vertinimas, tiekėjų kvalifikacija
  lv: piegādātāju novērtēšana, piegādātāju kvalifikācija
  mt: valutazzjoni tal-fornituri
  nl: leveranciersbeoordeling, leverancierskwalificatie
  pl: ocena dostawców, kwalifikacja dostawców
  pt: avaliação de fornecedores, qualificação de fornecedores, avaliar fornecedores, homologação de fornecedores
  ro: evaluarea furnizorilor, calificarea furnizorilor
  sk: hodnotenie dodávateľov, kvalifikácia dodávateľov
  sl: ocenjevanje dobaviteljev, usposobljenost dobaviteljev
  sv: leverantörsbedömning, leverantörsgranskning
  see: supplier, risk management, public procurement

transparency report:
  bg: доклад за прозрачност
  cs: zpráva o transparentnosti
  da: gennemsigtighedsrapport
  de: Transparenzbericht
  el: έκθεση διαφάνειας
  en: transparency report, transparency reporting
  es: informe de transparencia
  et: läbipaistvusaruanne, läbipaistvusaruande, läbipaistvusaruanded
  fi: läpinäkyvyysraportti, avoimuusraportti
  fr: rapport de transparence
  ga: tuarascáil trédhearcachta
  hr: izvješće o transparentnosti
  hu: átláthatósági jelentés
  it: relazione di trasparenza, rapporto di trasparenza
  lt: skaidrumo ataskaita
  lv: pārredzamības ziņojums
  mt: rapport ta' trasparenza
  nl: transparantieverslag, transparantierapport
  pl: sprawozdanie z przejrzystości, raport przejrzystości
  pt: relatório de transparência
  ro: raport de transparență
  sk: správa o transparentnosti
  sl: poročilo o preglednosti
  sv: transparensrapport, insynsrapport
  see: transparency, Digital Services Act

strategic autonomy:
  bg: стратегическа автономия, технологична независимост
  cs: strategická autonomie, technologická nezávislost
  da: strategisk autonomi, teknologisk uafhængighed
  de: strategische Autonomie, technologische Souveränität, Unabhängigkeit, Autonomie
  el: στρατηγική αυτονομία, τεχνολογική ανεξαρτησία, ανεξαρτησία από ΗΠΑ
  en: strategic autonomy, independence, technological independence
  es: autonomía estratégica, independencia tecnológica, autonomía digital
  et: strateegiline autonoomia, tehnoloogiline sõltumatus
  fi: strateginen autonomia, teknologinen riippumattomuus
  fr: autonomie stratégique, souveraineté technologique, indépendance technologique, indépendance numérique, indépendance stratégique
  ga: neamhspleáchas straitéiseach, ceannasacht theicneolaíoch
  hr: strateška autonomija, tehnološka neovisnost
  hu: stratégiai autonómia, technológiai szuverenitás
  it: autonomia strategica, sovranità tecnologica, indipendenza tecnologica, autonomia digitale
  lt: strateginis savarankiškumas, technologinė nepriklausomybė
  lv: stratēģiskā autonomija, tehnoloģiskā neatkarība
  mt: awtonomija strateġika, sovranità teknoloġika
  nl: strategische autonomie, technologische soevereiniteit
  pl: autonomia strategiczna, suwerenność technologiczna
  pt: autonomia estratégica, soberania tecnológica, independência tecnológica
  ro: autonomie strategică, suveranitate tehnologică, independență tehnologică
  sk: strategická autonómia, technologická nezávislosť
  sl: strateška avtonomija, tehnološka neodvisnost
  sv: strategiskt oberoende, teknisk suveränitet
  see: digital sovereignty, European provider

age rating:
  bg: възрастова категория, възрастово ограничение, PEGI
  cs: věkové hodnocení, věkové omezení, PEGI
  da: aldersmærkning, aldersgrænse
  de: Altersfreigabe, USK, FSK
  el: ηλικιακή διαβάθμιση, σήμανση καταλληλότητας, ακατάλληλο για ανηλίκους
  en: age rating, PEGI, content rating
  es: clasificación por edades, PEGI, apto para menores, edad recomendada
  et: vanusepiirang, vanusemärgis, vanusemärgised
  fi: ikäraja, ikärajamerkintä
  fr: classification par âge, PEGI, limite d'âge, interdit aux mineurs
  ga: aoisrátáil, rátáil aoise, aoisrátála
  hr: dobna oznaka, dobno ograničenje, PEGI
  hu: korhatár, korhatár-besorolás
  it: classificazione per età, PEGI, vietato ai minori
  lt: amžiaus cenzas, amžiaus ribojimas
  lv: vecuma marķējums, vecuma ierobežojums
  mt: klassifikazzjoni skont l-età
  nl: leeftijdsclassificatie, Kijkwijzer, PEGI
  pl: kategoria wiekowa, klasyfikacja wiekowa, PEGI, od 18 lat
  pt: classificação etária, PEGI, idade recomendada, maiores de 18
  ro: clasificare pe vârste, limită de vârstă, PEGI, interzis minorilor
  sk: vekové obmedzenie, veková klasifikácia, PEGI
  sl: starostna omejitev, starostna oznaka, PEGI, starostne omejitve
  sv: åldersmärkning, åldersgräns
  see: age verification

certificate of origin:
  bg: сертификат за произход, произход на стоката, произведено в България
  cs: osvědčení o původu, země původu, vyrobeno v Česku
  da: oprindelsescertifikat, oprindelsesland
  de: Ursprungszeugnis, Ursprungsland
  el: πιστοποιητικό καταγωγής, χώρα καταγωγής
  en: certificate of origin, country of origin, proof of origin, origin certificate
  es: certificado de origen, país de origen, hecho en España, made in Spain, origen español
  et: päritolusertifikaat, päritoluriik, päritolusertifikaadi, päritoluriigi
  fi: alkuperätodistus, alkuperämaa, alkuperätodistuksen
  fr: certificat d'origine, pays d'origine, fabriqué en France, made in France
  ga: deimhniú tionscnaimh, tír thionscnaimh
  hr: potvrda o podrijetlu, zemlja podrijetla, hrvatsko podrijetlo, izvorno hrvatsko
  hu: származási bizonyítvány, származási ország
  it: certificato di origine, paese di origine, made in Italy, prodotto in Italia
  lt: kilmės sertifikatas, kilmės šalis
  lv: izcelsmes sertifikāts, izcelsmes valsts
  mt: ċertifikat tal-oriġini, pajjiż tal-oriġini
  nl: certificaat van oorsprong, land van oorsprong
  pl: świadectwo pochodzenia, kraj pochodzenia, Made in Poland
  pt: certificado de origem, país de origem, feito em Portugal, produto português, made in Portugal
  ro: certificat de origine, țară de origine, fabricat în România, produs în România, made in Romania
  sk: osvedčenie o pôvode, krajina pôvodu, vyrobené na Slovensku
  sl: potrdilo o poreklu, država porekla, slovensko poreklo, narejeno v Sloveniji
  sv: ursprungsintyg, ursprungsland
  see: customs, traceability

internal control:
  bg: вътрешен контрол
  cs: vnitřní kontrola, interní audit
  da: intern kontrol, intern revision
  de: interne Revision, internes Kontrollsystem, IKS, Innenrevision
  el: σύστημα εσωτερικού ελέγχου
  en: internal control, internal control system
  es: control interno
  et: sisekontroll
  fi: sisäinen valvonta
  fr: contrôle interne
  ga: rialú inmheánach, iniúchadh inmheánach
  hr: unutarnja kontrola
  hu: belső kontroll
  it: controllo interno, audit interno
  lt: vidaus kontrolė
  lv: iekšējā kontrole
  mt: kontroll intern, awditjar intern
  nl: interne controle
  pl: kontrola wewnętrzna, kontrola zarządcza
  pt: controlo interno
  ro: control intern
  sk: vnútorná kontrola, vnútorný audit
  sl: notranja kontrola
  sv: intern kontroll
  see: audit, compliance, governance

compliance software:
  bg: софтуер за съответствие, GRC
  cs: software pro compliance, GRC
  da: compliancesoftware, GRC
  de: Compliance-Software, Compliance-Management, GRC
  el: λογισμικό συμμόρφωσης, GRC
  en: compliance software, compliance management, compliance monitoring, GRC
  es: software de cumplimiento, gestión del cumplimiento, GRC
  et: vastavuskontrolli tarkvara, GRC
  fi: vaatimustenmukaisuuden hallinta, GRC
  fr: logiciel de conformité, gestion de la conformité, outil de conformité, logiciel GRC
  ga: bogearraí comhlíonta, GRC
  hr: softver za usklađenost, GRC
  hu: megfelelőségkezelés, GRC
  it: software di conformità, gestione della conformità, GRC
  lt: atitikties valdymas, GRC
  lv: atbilstības pārvaldība, GRC
  mt: softwer tal-konformità, GRC
  nl: compliancesoftware, compliancebeheer, GRC
  pl: zarządzanie zgodnością, oprogramowanie compliance, GRC
  pt: software de conformidade, gestão da conformidade, GRC
  ro: software de conformitate, managementul conformității, GRC
  sk: softvér pre compliance, riadenie súladu, GRC
  sl: upravljanje skladnosti, GRC
  sv: efterlevnadshantering, GRC
  see: compliance, risk management

fair trade:
  bg: справедлива търговия
  cs: spravedlivý obchod, fair trade
  da: fairtrade, fair handel
  de: fairer Handel, Fairtrade
  el: δίκαιο εμπόριο
  en: fair trade, fairtrade, ethical trade
  es: comercio justo, comercio ético, fairtrade
  et: õiglane kaubandus
  fi: reilu kauppa
  fr: commerce équitable, Max Havelaar
  ga: cothrom trádála
  hr: pravedna trgovina
  hu: méltányos kereskedelem
  it: commercio equo e solidale, commercio equo, equosolidale, fairtrade
  lt: sąžininga prekyba
  lv: godīga tirdzniecība
  mt: kummerċ ġust
  nl: eerlijke handel, fair trade
  pl: sprawiedliwy handel
  pt: comércio justo, comércio ético, fairtrade
  ro: comerț echitabil, fairtrade
  sk: spravodlivý obchod, férový obchod
  sl: pravična trgovina
  sv: rättvis handel, rättvisemärkt
  see: quality label, trade

peer review:
  bg: партньорска проверка, рецензиране
  cs: recenzní řízení, vzájemné hodnocení, oponentní posudek
  da: fagfællebedømmelse, peer review
  de: Peer-Review, Begutachtung, Gutachten
  el: αξιολόγηση από ομοτίμους, αξιολόγηση από ομότιμους
  en: peer review, expert review, expert opinion
  es: revisión por pares, evaluación por pares, dictamen pericial
  et: eelretsenseerimine, vastastikune hindamine, eksperdihinnang, eelretsenseerimise
  fi: vertaisarviointi, asiantuntija-arvio, vertaisarvioinnin
  fr: évaluation par les pairs, expertise
  ga: piar-athbhreithniú, piarmheasúnú, piar-athbhreithnithe, piarmheasúnaithe
  hr: istorazinska recenzija, stručno mišljenje
  hu: szakmai lektorálás, szakvélemény
  it: revisione tra pari, perizia
  lt: tarpusavio vertinimas, ekspertų vertinimas
  lv: salīdzinošā izvērtēšana, ekspertu atzinums
  mt: evalwazzjoni bejn il-pari
  nl: peerreview, collegiale toetsing, deskundigenoordeel
  pl: recenzja naukowa, wzajemna ocena, ekspertyza, recenzent, recenzowanie, recenzenci
  pt: revisão por pares, parecer técnico
  ro: evaluare inter pares, expertiză
  sk: partnerské preskúmanie, odborný posudok
  sl: strokovna recenzija, strokovno mnenje
  sv: kollegial granskning, sakkunnigutlåtande
  see: scientific publication, quality control

evaluation:
  bg: оценяване на политики, оценка на въздействието, оценяване
  cs: evaluace, hodnocení dopadů, vyhodnocení
  da: evaluering, konsekvensanalyse, evaluere, effektmåling
  de: Evaluation, Evaluierung, Folgenabschätzung, Wirkungsanalyse, evaluieren, Wirksamkeit
  el: αξιολόγηση, εκτίμηση επιπτώσεων, αξιολογώ, αποτίμηση
  en: evaluation, impact assessment, programme evaluation, ?assessment
  es: evaluación, evaluación de impacto, evaluar, evaluación de políticas
  et: mõjuhindamine, programmi hindamine, hindamine, mõjuhindamise, hindamise
  fi: arviointi, vaikutustenarviointi, arvioida, arvioinnit, vaikutustenarvioinnin
  fr: évaluation, évaluation des politiques, bilan d'évaluation
  ga: meastóireacht, measúnú tionchair, measúnú, meastóireachtaí, measúnaithe
  hr: vrednovanje, procjena učinka, evaluacija, ocjenjivanje
  hu: értékelés, hatásvizsgálat, értékelni, kiértékelés, hatásvizsgálatok
  it: valutazione d'impatto, valutazione delle politiche, monitoraggio e valutazione
  lt: vertinimas, poveikio vertinimas, vertinti
  lv: izvērtējums, ietekmes novērtējums, novērtēšana, izvērtēšana
  mt: evalwazzjoni, valutazzjoni tal-impatt, valutazzjoni
  nl: evaluatie, effectbeoordeling, evalueren, impactanalyse, gevolgenonderzoek
  pl: ewaluacja, ocena skutków, oceniać, ocenianie
  pt: avaliação, avaliação de impacto, avaliar, avaliação de políticas
  ro: evaluare, evaluarea impactului, evaluări, evaluarea politicilor
  sk: evaluácia, hodnotenie vplyvu, posudzovanie vplyvov, vyhodnotenie
  sl: vrednotenje, presoja učinkov, evalvacija, ocenjevanje
  sv: utvärdering, konsekvensbedömning, utvärdera, effektutvärdering, uppföljning
  see: reporting, strategy

level of assurance:
  bg: ниво на осигуреност, ниво на сигурност на идентификацията
  cs: úroveň záruky, úroveň důvěry
  da: sikringsniveau
  de: Vertrauensniveau, Sicherheitsniveau
  el: επίπεδο διασφάλισης
  en: level of assurance, assurance level
  es: nivel de seguridad de la identificación, nivel de garantía
  et: usaldusväärsuse tase, usaldustase
  fi: varmuustaso
  fr: niveau de garantie, niveau d'assurance
  ga: leibhéal dearbhaithe, leibhéal ráthaíochta
  hr: razina osiguranja identiteta, razina sigurnosti
  hu: biztonsági szint, megbízhatósági szint
  it: livello di garanzia
  lt: saugumo užtikrinimo lygis, patikimumo lygis
  lv: uzticamības līmenis
  mt: livell ta' assigurazzjoni
  nl: betrouwbaarheidsniveau, zekerheidsniveau
  pl: poziom bezpieczeństwa, poziom uzasadnienia zaufania
  pt: nível de garantia
  ro: nivel de asigurare
  sk: úroveň zabezpečenia
  sl: raven zanesljivosti
  sv: tillitsnivå
  see: digital identity, trust service

document authenticity:
  bg: проверка на автентичността, истинност на документ
  cs: pravost dokumentu, ověření pravosti
  da: dokumentægthed, ægthedskontrol, falske dokumenter
  de: Echtheitsprüfung, Echtheit, Dokumentenprüfung, gefälschte Dokumente
  el: γνησιότητα εγγράφου, έλεγχος γνησιότητας, πιστό αντίγραφο
  en: document authenticity, authenticity check, document verification, forged documents, fake documents
  es: autenticidad de documentos, código seguro de verificación, CSV de autenticidad, documentos falsos, verificar documento, código CSV
  et: dokumendi ehtsus, ehtsuse kontroll
  fi: asiakirjan aitous, aitouden tarkistus
  fr: authenticité des documents, vérification de documents, document authentique, faux documents, document falsifié
  ga: barántúlacht doiciméad
  hr: autentičnost dokumenta, provjera vjerodostojnosti
  hu: okmányellenőrzés, eredetiségvizsgálat, hamis irat, eredetiségvizsgálatok
  it: autenticità dei documenti, verifica dei documenti, documenti falsi, autentica di documenti
  lt: dokumento autentiškumas, dokumentų tikrinimas
  lv: dokumenta autentiskums, dokumentu pārbaude, dokumentu pārbaužu
  mt: awtentiċità tad-dokumenti
  nl: echtheid van documenten, documentcontrole, vals document, echtheidscontrole
  pl: autentyczność dokumentu, weryfikacja dokumentów
  pt: autenticidade de documentos, verificação de documentos, documento falso, verificar documento
  ro: autenticitatea documentelor, verificarea documentelor, documente false, acte false, verificare acte
  sk: pravosť dokumentu, overenie pravosti
  sl: pristnost dokumenta, preverjanje pristnosti listin
  sv: dokumentäkthet, äkthetskontroll, äkta dokument, falska dokument
  see: electronic signature, identity verification

digital badge:
  bg: цифрова значка, микроквалификация
  cs: digitální odznak, mikrocertifikát
  da: digitalt badge, mikrokvalifikation
  de: digitales Abzeichen, Open Badge, Microcredential, digitales Zeugnis
  el: ψηφιακό σήμα, μικροδιαπιστευτήριο
  en: digital badge, open badge, micro-credential, digital diploma
  es: insignia digital, microcredencial, open badge
  et: digitaalne õpimärk, mikrokraad
  fi: osaamismerkki, pieni osaamiskokonaisuus
  fr: badge numérique, microcertification, open badge, attestation de formation
  ga: suaitheantas digiteach, micridhintiúr, micridhintiúir
  hr: digitalna značka, mikrokvalifikacija
  hu: digitális jelvény, mikrotanúsítvány
  it: badge digitale, microcredenziale, open badge, attestato digitale
  lt: skaitmeninis ženklelis, mikrokredencialas
  lv: digitālā nozīmīte, mikrokvalifikācija
  mt: badge diġitali, mikrokredenzjali
  nl: digitale badge, microcredential, edubadge
  pl: cyfrowa odznaka, mikropoświadczenie
  pt: crachá digital, microcredencial, microcredenciais, open badge
  ro: insignă digitală, microcertificare
  sk: digitálny odznak, mikroosvedčenie
  sl: digitalna značka, mikrodokazilo
  sv: digitalt märke, mikromeritering
  see: verifiable credential, recognition of qualifications

repository certification:
  bg: сертифицирано хранилище, CoreTrustSeal
  cs: certifikovaný repozitář, CoreTrustSeal
  da: certificeret datarepositorium, CoreTrustSeal
  de: zertifiziertes Repositorium, CoreTrustSeal
  el: πιστοποιημένο αποθετήριο, CoreTrustSeal
  en: repository certification, trustworthy repository, CoreTrustSeal
  es: repositorio certificado, CoreTrustSeal
  et: sertifitseeritud repositoorium, CoreTrustSeal
  fi: sertifioitu data-arkisto, CoreTrustSeal
  fr: entrepôt de données certifié, CoreTrustSeal
  ga: stór deimhnithe, CoreTrustSeal
  hr: certificirani repozitorij, CoreTrustSeal
  hu: minősített repozitórium, CoreTrustSeal
  it: archivio dati certificato, CoreTrustSeal
  lt: sertifikuota saugykla, CoreTrustSeal
  lv: sertificēts repozitorijs, CoreTrustSeal
  mt: repożitorju ċċertifikat, CoreTrustSeal
  nl: gecertificeerd datarepository, CoreTrustSeal
  pl: certyfikowane repozytorium, CoreTrustSeal
  pt: repositório certificado, CoreTrustSeal
  ro: depozit digital certificat, CoreTrustSeal
  sk: certifikovaný repozitár, CoreTrustSeal
  sl: certificiran repozitorij, CoreTrustSeal
  sv: certifierat datarepositorium, CoreTrustSeal
  see: data repository, FAIR data

interoperability framework:
  bg: рамка за оперативна съвместимост
  cs: rámec interoperability, evropský rámec interoperability
  da: interoperabilitetsramme
  de: Interoperabilitätsrahmen, XÖV
  el: πλαίσιο διαλειτουργικότητας
  en: interoperability framework, European Interoperability Framework, EIF
  es: marco de interoperabilidad, Esquema Nacional de Interoperabilidad, ENI
  et: koosvõime raamistik
  fi: yhteentoimivuuskehys, yhteentoimivuusalusta, yhteentoimivuuskehyksen
  fr: cadre d'interopérabilité, référentiel général d'interopérabilité, RGI
  ga: creat idir-inoibritheachta
  hr: okvir za interoperabilnost
  hu: interoperabilitási keret
  it: quadro di interoperabilità, PDND
  lt: sąveikumo sistema
  lv: sadarbspējas satvars
  mt: qafas ta' interoperabbiltà
  nl: interoperabiliteitskader
  pl: ramy interoperacyjności
  pt: quadro de interoperabilidade
  ro: cadru de interoperabilitate
  sk: rámec interoperability
  sl: okvir interoperabilnosti
  sv: interoperabilitetsramverk
  see: interoperability, open standard, e-government

product test:
  bg: тест на продукти, сравнителен тест на продукти
  cs: test výrobků, spotřebitelský test, dTest
  da: forbrugertest, bedst i test, testvinder, Forbrugerrådet Tænk
  de: Warentest, Produkttest, Stiftung Warentest, Testergebnisse, Testsieger
  el: δοκιμή καταναλωτικών προϊόντων, τεστ προϊόντων, συγκριτικές δοκιμές
  en: product test, consumer test, product comparison test, product comparison
  es: análisis comparativo de productos, prueba de productos, comparativa de productos
  et: tootetest, tarbijatest, tooteteest, tootetesti, tarbijatesti, tooteteesti
  fi: tuotetesti, tuotevertailu, testivoittaja, vertailutestit
  fr: test de produits, essai comparatif, essais comparatifs, banc d'essai produit
  ga: triail táirgí, tástáil tomhaltóirí
  hr: test proizvoda, usporedni test proizvoda
  hu: terméktesztelés, termékteszt, tesztgyőztes, teszteredmény, terméktesztek
  it: test comparativo, prova sui prodotti di consumo, test prodotti
  lt: produktų testas, vartotojų testas
  lv: produktu tests, patērētāju tests
  mt: test tal-prodotti
  nl: consumententest, productvergelijking, testwinnaar, Consumentenbond, Test-Aankoop
  pl: test konsumencki, test produktów, test porównawczy produktów
  pt: teste comparativo de produtos, testes de produtos, comparar produtos, Deco Proteste
  ro: test de produse, test comparativ de produse, teste de produse
  sk: test výrobkov, spotrebiteľský test
  sl: test izdelkov, primerjalni test izdelkov
  sv: produkttest, konsumenttest, bäst i test, testvinnare, Råd och Rön
  see: testing laboratory, consumer protection

occupational safety management:
  bg: система за здраве и безопасност при работа, ISO 45001
  cs: systém BOZP, ISO 45001
  da: arbejdsmiljøledelse, ISO 45001
  de: Arbeitsschutzmanagement, ISO 45001
  el: σύστημα διαχείρισης υγείας και ασφάλειας, ISO 45001
  en: occupational safety management, ISO 45001
  es: gestión de la seguridad laboral, ISO 45001
  et: töötervishoiu juhtimissüsteem, ISO 45001
  fi: työturvallisuusjohtaminen, ISO 45001, työturvallisuusjohtamisen
  fr: management de la santé et sécurité au travail, ISO 45001
  ga: bainistíocht sábháilteachta ceirde, ISO 45001
  hr: upravljanje zaštitom na radu, ISO 45001
  hu: munkavédelmi irányítási rendszer, ISO 45001
  it: gestione della sicurezza sul lavoro, ISO 45001
  lt: darbuotojų saugos vadyba, ISO 45001
  lv: darba drošības pārvaldība, ISO 45001
  mt: ġestjoni tas-saħħa u s-sigurtà okkupazzjonali, ISO 45001
  nl: arbomanagement, ISO 45001
  pl: system zarządzania BHP, ISO 45001, BHP w firmie
  pt: gestão da segurança no trabalho, ISO 45001
  ro: managementul securității în muncă, ISO 45001
  sk: systém riadenia BOZP, ISO 45001
  sl: vodenje varnosti pri delu, ISO 45001
  sv: arbetsmiljöledning, ISO 45001
  see: occupational health, certification

business continuity certification:
  bg: ISO 22301
  cs: ISO 22301
  da: ISO 22301
  de: ISO 22301, BCM-Zertifizierung
  el: ISO 22301
  en: business continuity certification, ISO 22301
  es: ISO 22301
  et: ISO 22301
  fi: ISO 22301
  fr: ISO 22301
  ga: ISO 22301
  hr: ISO 22301
  hu: ISO 22301
  it: ISO 22301
  lt: ISO 22301
  lv: ISO 22301
  mt: ISO 22301
  nl: ISO 22301
  pl: ISO 22301
  pt: ISO 22301
  ro: ISO 22301
  sk: ISO 22301
  sl: ISO 22301
  sv: ISO 22301
  see: business continuity, certification

good manufacturing practice:
  bg: добра производствена практика, GMP
  cs: správná výrobní praxe, SVP, GMP
  da: god fremstillingspraksis, GMP
  de: gute Herstellungspraxis, GMP, GxP
  el: ορθή παρασκευαστική πρακτική, GMP
  en: good manufacturing practice, GMP, GxP
  es: prácticas correctas de fabricación, NCF, GMP
  et: hea tootmistava, GMP
  fi: hyvät tuotantotavat, GMP
  fr: bonnes pratiques de fabrication, BPF, GMP
  ga: dea-chleachtas monaraíochta, GMP
  hr: dobra proizvođačka praksa, GMP
  hu: helyes gyártási gyakorlat, GMP
  it: buone pratiche di fabbricazione, GMP
  lt: gera gamybos praktika, GMP
  lv: laba ražošanas prakse, GMP
  mt: prattika tajba tal-manifattura, GMP
  nl: goede productiepraktijk, GMP
  pl: dobra praktyka wytwarzania, GMP
  pt: boas práticas de fabrico, GMP
  ro: bună practică de fabricație, GMP
  sk: správna výrobná prax, GMP
  sl: dobra proizvodna praksa, GMP
  sv: god tillverkningssed, GMP
  see: pharmaceutical industry, quality control

International Data Spaces:
  bg: International Data Spaces, IDSA
  cs: International Data Spaces, IDSA
  da: International Data Spaces, IDSA
  de: International Data Spaces, IDS-Zertifizierung, IDSA
  el: International Data Spaces, IDSA
  en: International Data Spaces, IDS certification, IDSA
  es: International Data Spaces, IDSA
  et: International Data Spaces, IDSA
  fi: International Data Spaces, IDSA
  fr: International Data Spaces, IDSA
  ga: International Data Spaces, IDSA
  hr: International Data Spaces, IDSA
  hu: International Data Spaces, IDSA
  it: International Data Spaces, IDSA
  lt: International Data Spaces, IDSA
  lv: International Data Spaces, IDSA
  mt: International Data Spaces, IDSA
  nl: International Data Spaces, IDSA
  pl: International Data Spaces, IDSA
  pt: International Data Spaces, IDSA
  ro: International Data Spaces, IDSA
  sk: International Data Spaces, IDSA
  sl: International Data Spaces, IDSA
  sv: International Data Spaces, IDSA
  see: data space, data space connector, Gaia-X

IT security label:
  bg: етикет за киберсигурност
  cs: značka kybernetické bezpečnosti
  da: cybersikkerhedsmærke
  de: IT-Sicherheitskennzeichen, IT-Sicherheitslabel
  el: σήμα κυβερνοασφάλειας
  en: IT security label, cybersecurity label, cyber trust mark
  es: etiqueta de ciberseguridad, sello de ciberseguridad
  et: küberturvalisuse märgis, küberturvalisuse märgised
  fi: Tietoturvamerkki, kyberturvallisuusmerkki
  fr: label de cybersécurité, cyberscore
  ga: lipéad cibearshlándála
  hr: oznaka kibernetičke sigurnosti
  hu: kiberbiztonsági címke
  it: etichetta di cibersicurezza
  lt: kibernetinio saugumo ženklas
  lv: kiberdrošības marķējums
  mt: tikketta taċ-ċibersigurtà
  nl: cyberbeveiligingslabel, keurmerk cybersecurity
  pl: znak cyberbezpieczeństwa, etykieta cyberbezpieczeństwa
  pt: selo de cibersegurança, selo de maturidade digital
  ro: etichetă de securitate cibernetică
  sk: označenie kybernetickej bezpečnosti
  sl: oznaka kibernetske varnosti
  sv: cybersäkerhetsmärkning
  see: common criteria, quality label, cybersecurity

forest certification:
  bg: сертифициране на гори, FSC, PEFC
  cs: certifikace lesů, FSC, PEFC
  da: skovcertificering, FSC, PEFC
  de: Waldzertifizierung, FSC, PEFC
  el: πιστοποίηση δασών, FSC, PEFC
  en: forest certification, FSC, PEFC, certified wood
  es: certificación forestal, FSC, PEFC
  et: metsasertifikaat, metsade sertifitseerimine, FSC, PEFC, metsasertifikaadi
  fi: metsäsertifiointi, FSC, PEFC, metsäsertifioinnin
  fr: certification forestière, FSC, PEFC
  ga: deimhniú foraoise, FSC, PEFC
  hr: certifikacija šuma, FSC, PEFC
  hu: erdőtanúsítás, FSC, PEFC
  it: certificazione forestale, FSC, PEFC
  lt: miškų sertifikavimas, FSC, PEFC
  lv: mežu sertifikācija, FSC, PEFC
  mt: ċertifikazzjoni tal-foresti, FSC, PEFC
  nl: boscertificering, FSC, PEFC
  pl: certyfikacja lasów, FSC, PEFC
  pt: certificação florestal, FSC, PEFC
  ro: certificarea pădurilor, FSC, PEFC
  sk: certifikácia lesov, FSC, PEFC
  sl: certificiranje gozdov, FSC, PEFC
  sv: skogscertifiering, FSC, PEFC
  see: forestry, eco-label, wood

food safety certification:
  bg: HACCP, ISO 22000, сертификат за безопасност на храните
  cs: HACCP, ISO 22000, certifikace bezpečnosti potravin
  da: egenkontrol, HACCP, ISO 22000
  de: HACCP, ISO 22000, IFS, Lebensmittelzertifizierung
  el: HACCP, ISO 22000, πιστοποίηση τροφίμων, ασφάλεια τροφίμων ISO
  en: food safety certification, HACCP, ISO 22000
  es: APPCC, ISO 22000, certificación de seguridad alimentaria
  et: HACCP, ISO 22000, toiduohutuse sertifikaat, toiduohutuse sertifikaadi
  fi: omavalvonta, HACCP, ISO 22000
  fr: HACCP, ISO 22000, certification alimentaire
  ga: HACCP, ISO 22000
  hr: HACCP, ISO 22000, certifikat sigurnosti hrane
  hu: HACCP, ISO 22000, élelmiszer-biztonsági tanúsítás
  it: HACCP, ISO 22000, certificazione alimentare
  lt: RVASVT, HACCP, ISO 22000
  lv: HACCP, ISO 22000, pārtikas drošības sertifikācija
  mt: HACCP, ISO 22000
  nl: HACCP, ISO 22000, voedselveiligheidscertificaat
  pl: HACCP, ISO 22000, certyfikat bezpieczeństwa żywności
  pt: HACCP, ISO 22000, certificação alimentar
  ro: HACCP, ISO 22000, certificare alimentară
  sk: HACCP, ISO 22000, certifikácia potravín
  sl: HACCP, ISO 22000, certifikat za živila
  sv: HACCP, ISO 22000, livsmedelscertifiering
  see: food safety, certification
