# Certification: certificates, standards, audits, labels, conformity, quality, sovereignty.

certification:
  bg: сертифициране, сертификация, сертификат
  cs: certifikace, certifikát, osvědčení, certifikovaný, atest, certifikátu
  da: certificering, certifikat, certificeret, ?attest
  de: Zertifizierung, Zertifikat, zertifiziert, ?Bescheinigung, zertifizieren
  el: πιστοποίηση, πιστοποιητικό, πιστοποιημένος
  en: certification, certificate, certified
  es: certificación, certificado, certificaciones
  et: sertifitseerimine, sertifikaat, sertifitseeritud, sertifitseerima, ?tunnistus, sertifitseerimise, sertifikaadi
  fi: sertifiointi, sertifikaatti, sertifioitu, sertifioida, ?todistus, sertifioinnin, sertifioidun
  fr: certification, certificat, certifié, certifier, certifiée
  ga: deimhniú, deimhniúchán, deimhnithe, teastas, teastais, deimhniúcháin
  hr: certifikacija, certifikat, certificiran, certificirati, atest
  hu: tanúsítás, tanúsítvány, tanúsított, tanúsítani, minősítés, ?igazolás
  it: certificazione, certificato, attestato
  lt: sertifikavimas, sertifikatas, sertifikuotas, ?pažymėjimas
  lv: sertifikācija, sertifikāts, sertificēts, ?apliecība
  mt: ċertifikazzjoni, ċertifikat, ċertifikati, iċċertifikat
  nl: certificering, certificaat, gecertificeerd, ?attest
  pl: certyfikacja, certyfikat, certyfikowany, atest, certyfikować, ?świadectwo
  pt: certificação, certificado, certificações
  ro: certificare, certificat, certificări, atestat
  sk: certifikácia, certifikát, osvedčenie, certifikovaný, atest, certifikácií
  sl: certificiranje, certifikat, ?potrdilo, certificirati, certificiran
  sv: certifiering, certifikat, certifierad, ?intyg
  see: audit, conformity assessment, standard
  see bg: удостоверение за качество
  see es: acreditar conocimientos
  see hr: potvrda kvalitete
  see sl: spričevalo kakovosti

standard:
  bg: стандарт, норма
  cs: norma, technická norma, standard, norem
  da: standard, norm
  de: Norm, Standard, Industrienorm
  el: πρότυπο, τυποποιημένος
  en: standard, standards, technical standard, ?norm
  es: norma técnica, estándar, estándares
  et: standard, norm, standardid
  fi: standardi, normi
  fr: norme, standard, norme technique
  ga: caighdeán, caighdeáin
  hr: norma, standard
  hu: szabvány, norma
  it: norma tecnica, standard
  lt: standartas, norma
  lv: standarts, norma
  mt: standard, standards
  nl: norm, standaard
  pl: norma, standard, normatyw
  pt: norma técnica, padrão técnico, ?padrões, ?norma
  ro: standard, norme tehnice
  sk: norma, technická norma, štandard
  sl: standard, norma, normativ
  sv: standard, norm
  see: certification, open standard, standardisation
  see bg: БДС
  see cs: ČSN
  see es: norma UNE, norma ISO
  see et: EVS
  see ga: NSAI
  see it: norma ISO, norma UNI
  see lv: LVS
  see mt: MCCAA
  see pt: norma ISO
  see sk: STN

standardisation:
  bg: стандартизация
  cs: normalizace, standardizace
  da: standardisering
  de: Normung, Standardisierung
  el: τυποποίηση
  en: standardisation
  es: normalización
  et: standardimine, standardimise
  fi: standardointi, standardoinnin
  fr: normalisation
  ga: caighdeánú, caighdeánaithe
  hr: normizacija, standardizacija
  hu: szabványosítás
  it: normazione
  lt: standartizacija
  lv: standartizācija
  mt: standardizzazzjoni
  nl: normalisatie, standaardisatie
  pl: normalizacja, standaryzacja
  pt: normalização
  ro: standardizare
  sk: normalizácia, štandardizácia, normalizácií
  sl: standardizacija
  sv: standardisering
  see: standard, standardisation body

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
  see: interoperability, standard, vendor lock-in, interoperability framework
  broader: standard

audit:
  bg: одит, проверка от одитор, одитор, одитирам
  cs: audit, auditor, auditovat
  da: audit, revision
  de: Audit, Auditor, auditieren
  el: ελεγκτής, έλεγχος συμμόρφωσης, ?έλεγχος, audit, επιθεώρηση συμμόρφωσης
  en: audit, auditor, auditing
  es: auditoría, auditor, auditar
  et: audit, audiitor, auditeerimine, auditid, auditeerima, auditeerimise
  fi: auditointi, auditoija, auditoida, audit, auditoinnin
  fr: audit, auditeur, audits, auditer
  ga: iniúchadh, iniúchóir, iniúchóirí, iniúchtaí, iniúchóra
  hr: revizija, revizor, revizijski, audit
  hu: audit, auditor, auditálás, auditálni, átvilágítás, auditok
  it: audit, ?revisione, revisore, auditor, verifica ispettiva
  lt: auditas, auditorius
  lv: revīzija, audits, revidents, auditors, auditēt
  mt: awditjar, awditur, verifika, audit
  nl: audit, auditor, auditeren, doorlichting
  pl: audyt, audytor, audytować
  pt: auditoria, auditor, auditar
  ro: audit, auditor, audituri
  sk: audit, audítor, auditovať
  sl: revizija, presoja, revizor, revidirati, audit, presojevalec, presojevalca
  sv: revision, revisor, granskning, revidera, audit
  see: security audit, certification, compliance, audit report

audit report:
  bg: одитен доклад
  cs: auditní zpráva
  da: auditrapport
  de: Prüfbericht, Auditbericht
  el: ελεγκτική έκθεση
  en: audit report
  es: informe de auditoría
  et: auditiaruanne
  fi: auditointiraportti
  fr: rapport d'audit
  ga: tuarascáil iniúchta
  hr: revizijsko izvješće
  hu: auditjelentés
  it: rapporto di audit
  lt: audito ataskaita
  lv: audita ziņojums
  mt: rapport tal-awditjar
  nl: auditrapport
  pl: raport z audytu
  pt: relatório de auditoria
  ro: raport de audit
  sk: audítorská správa
  sl: revizijsko poročilo
  sv: granskningsrapport
  see: audit, report
  broader: report

security audit:
  bg: одит на сигурността, одит на информационната сигурност
  cs: bezpečnostní audit, audit kybernetické bezpečnosti
  da: sikkerhedsaudit
  de: Sicherheitsaudit, Sicherheitsprüfung
  el: έλεγχος ασφάλειας πληροφοριών, επιθεώρηση ασφάλειας
  en: security audit, security assessment, cybersecurity audit, security review
  es: auditoría de seguridad, auditoría de ciberseguridad
  et: turvaaudit, infoturbe audit, turvaauditid, infoturbeaudit, infoturbeauditi
  fi: tietoturva-auditointi, tietoturvan arviointi, tietoturva-auditoinnin
  fr: audit de sécurité, audit de cybersécurité, audit SSI, diagnostic cyber
  ga: iniúchadh slándála
  hr: revizija sigurnosti, sigurnosni audit
  hu: biztonsági audit
  it: audit di sicurezza, verifica di sicurezza
  lt: saugumo auditas
  lv: drošības audits
  mt: awditjar tas-sigurtà
  nl: beveiligingsaudit
  pl: audyt bezpieczeństwa, audyt cyberbezpieczeństwa
  pt: auditoria de segurança, auditoria de cibersegurança
  ro: audit de securitate, audit de securitate cibernetică
  sk: bezpečnostný audit, audit kybernetickej bezpečnosti
  sl: varnostni pregled, varnostna revizija
  sv: säkerhetsrevision, säkerhetsgranskning
  see: audit, penetration test, ISO 27001, IT audit
  see es: auditoría ENS
  broader: audit

IT audit:
  bg: ИТ одит
  cs: audit IT
  da: it-revision
  de: IT-Audit
  el: έλεγχος πληροφοριακών συστημάτων
  en: IT audit
  es: auditoría informática
  et: IT-audit
  fi: IT-tarkastus
  fr: audit informatique
  ga: iniúchadh TF
  hr: revizija informacijskih sustava
  hu: informatikai audit
  it: audit informatico
  lt: informacinių sistemų auditas
  lv: IT audits
  mt: awditjar tal-IT
  nl: IT-audit
  pl: audyt informatyczny, audyt IT
  pt: auditoria informática
  ro: audit informatic, audit IT
  sk: IT audit
  sl: revizija informacijskih sistemov
  sv: it-revision
  see: security audit, audit
  broader: audit

ISO 27001:
  bg: ISO 27001, 27001, сертификат ISO 27001
  cs: ISO 27001, 27001, certifikace ISO 27001
  da: ISO 27001, ISO 27001-certificering, ISO27001
  de: ISO 27001, ISO-27001-Zertifizierung
  el: ISO 27001, πιστοποίηση ISO 27001
  en: ISO 27001, ISO 27001 certification
  es: ISO 27001, certificación ISO 27001, ISO27001, norma ISO 27001
  et: ISO 27001
  fi: ISO 27001, ISO27001
  fr: ISO 27001, certification ISO 27001, ISO27001, ISO/CEI 27001, norme 27001
  ga: ISO 27001
  hr: ISO 27001, 27001, certifikat ISO 27001
  hu: ISO 27001, ISO27001
  it: ISO 27001, certificazione ISO 27001, ISO27001, norma ISO 27001
  lt: ISO 27001
  lv: ISO 27001
  mt: ISO 27001
  nl: ISO 27001, ISO 27001-certificering, ISO27001
  pl: ISO 27001, certyfikat ISO 27001, 27001, norma ISO 27001
  pt: ISO 27001, certificação ISO 27001, ISO27001, norma ISO 27001
  ro: ISO 27001, certificare ISO 27001, ISO27001
  sk: ISO 27001, 27001
  sl: ISO 27001, 27001, certifikat ISO 27001
  sv: ISO 27001, ISO 27001-certifiering, ISO27001
  see: information security management system, security audit, cloud security certification
  see bg: стандарт за информационна сигурност
  see cs: norma bezpečnosti informací
  see et: infoturbe standard
  see fi: tietoturvastandardi
  see ga: caighdeán slándála faisnéise
  see hr: norma informacijske sigurnosti
  see hu: információbiztonsági szabvány
  see lt: informacijos saugumo standartas
  see lv: informācijas drošības standarts
  see mt: standard tas-sigurtà tal-informazzjoni
  see sk: norma informačnej bezpečnosti
  see sl: standard informacijske varnosti
  broader: information security management system

information security management system:
  bg: система за управление на сигурността на информацията, СУСИ
  cs: systém řízení bezpečnosti informací, ISMS
  da: ledelsessystem for informationssikkerhed, ISMS
  de: Informationssicherheits-Managementsystem, ISMS, Informationssicherheitsmanagement
  el: σύστημα διαχείρισης ασφάλειας πληροφοριών, ΣΔΑΠ, ISMS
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
  see el: ασφάλεια πληροφοριών ISO

cloud security certification:
  bg: сертифициране на облачни услуги
  cs: certifikace cloudových služeb
  da: certificering af cloudtjenester
  de: Cloud-Zertifizierung
  el: πιστοποίηση υπηρεσιών υπολογιστικού νέφους
  en: cloud security certification, cloud certification
  es: certificación de servicios en la nube
  et: pilveteenuste sertifitseerimine, pilveteenuste sertifitseerimise
  fi: pilvipalvelujen sertifiointi
  fr: certification des services cloud
  ga: deimhniú seirbhísí néalríomhaireachta
  hr: certifikacija usluga u oblaku
  hu: felhőszolgáltatások tanúsítása
  it: certificazione dei servizi cloud
  lt: debesijos paslaugų sertifikavimas
  lv: mākoņpakalpojumu sertifikācija
  mt: ċertifikazzjoni tas-servizzi tal-cloud
  nl: certificering van clouddiensten
  pl: certyfikacja usług chmurowych
  pt: certificação de serviços em nuvem
  ro: certificarea serviciilor cloud
  sk: certifikácia cloudových služieb
  sl: certificiranje storitev v oblaku
  sv: certifiering av molntjänster
  see: ISO 27001, C5, SecNumCloud, EUCS, cloud security, Gaia-X label, CSA STAR, Esquema Nacional de Seguridad
  broader: certification
  see es: ENS alto
  see fi: PiTuKri
  see fr: qualification ANSSI
  see it: qualificazione ACN, qualificazione AgID, marketplace cloud PA

EUCS:
  bg: EUCS
  cs: EUCS
  da: EUCS
  de: EUCS
  el: EUCS
  en: EUCS
  es: EUCS
  et: EUCS
  fi: EUCS
  fr: EUCS
  ga: EUCS
  hr: EUCS
  hu: EUCS
  it: EUCS
  lt: EUCS
  lv: EUCS
  mt: EUCS
  nl: EUCS
  pl: EUCS
  pt: EUCS
  ro: EUCS
  sk: EUCS
  sl: EUCS
  sv: EUCS
  see: cloud security certification, C5, EUCC
  broader: cloud security certification

C5:
  bg: C5
  cs: C5
  da: C5
  de: C5, C5-Testat, BSI C5
  el: C5
  en: C5, BSI C5
  es: C5
  et: C5
  fi: C5
  fr: C5
  ga: C5
  hr: C5
  hu: C5
  it: C5
  lt: C5
  lv: C5
  mt: C5
  nl: C5
  pl: C5
  pt: C5
  ro: C5
  sk: C5
  sl: C5
  sv: C5
  see: cloud security certification, BSI, EUCS
  broader: cloud security certification

SecNumCloud:
  bg: SecNumCloud
  cs: SecNumCloud
  da: SecNumCloud
  de: SecNumCloud
  el: SecNumCloud
  en: SecNumCloud
  es: SecNumCloud
  et: SecNumCloud
  fi: SecNumCloud
  fr: SecNumCloud, hébergeur SecNumCloud
  ga: SecNumCloud
  hr: SecNumCloud
  hu: SecNumCloud
  it: SecNumCloud
  lt: SecNumCloud
  lv: SecNumCloud
  mt: SecNumCloud
  nl: SecNumCloud
  pl: SecNumCloud
  pt: SecNumCloud
  ro: SecNumCloud
  sk: SecNumCloud
  sl: SecNumCloud
  sv: SecNumCloud
  see: cloud security certification, ANSSI, sovereign cloud
  broader: cloud security certification

CSA STAR:
  bg: CSA STAR
  cs: CSA STAR
  da: CSA STAR
  de: CSA STAR
  el: CSA STAR
  en: CSA STAR
  es: CSA STAR
  et: CSA STAR
  fi: CSA STAR
  fr: CSA STAR
  ga: CSA STAR
  hr: CSA STAR
  hu: CSA STAR
  it: CSA STAR
  lt: CSA STAR
  lv: CSA STAR
  mt: CSA STAR
  nl: CSA STAR
  pl: CSA STAR
  pt: CSA STAR
  ro: CSA STAR
  sk: CSA STAR
  sl: CSA STAR
  sv: CSA STAR
  see: cloud security certification
  broader: cloud security certification

Esquema Nacional de Seguridad:
  bg: Esquema Nacional de Seguridad
  cs: Esquema Nacional de Seguridad
  da: Esquema Nacional de Seguridad
  de: Esquema Nacional de Seguridad
  el: Esquema Nacional de Seguridad
  en: Esquema Nacional de Seguridad
  es: Esquema Nacional de Seguridad, ENS, certificado ENS
  et: Esquema Nacional de Seguridad
  fi: Esquema Nacional de Seguridad
  fr: Esquema Nacional de Seguridad
  ga: Esquema Nacional de Seguridad
  hr: Esquema Nacional de Seguridad
  hu: Esquema Nacional de Seguridad
  it: Esquema Nacional de Seguridad
  lt: Esquema Nacional de Seguridad
  lv: Esquema Nacional de Seguridad
  mt: Esquema Nacional de Seguridad
  nl: Esquema Nacional de Seguridad
  pl: Esquema Nacional de Seguridad
  pt: Esquema Nacional de Seguridad
  ro: Esquema Nacional de Seguridad
  sk: Esquema Nacional de Seguridad
  sl: Esquema Nacional de Seguridad
  sv: Esquema Nacional de Seguridad
  see: cloud security certification, IT baseline protection
  broader: cybersecurity framework

IT baseline protection:
  bg: минимални мерки за сигурност, базова защита
  cs: minimální bezpečnostní standard, základní ochrana IT
  da: minimumskrav til it-sikkerhed
  de: Mindestsicherheitsanforderungen, IT-Basisschutz
  el: βασική προστασία πληροφοριακών συστημάτων, ελάχιστα μέτρα ασφάλειας
  en: IT baseline protection, minimum security requirements, security baseline
  es: medidas mínimas de seguridad, requisitos básicos de seguridad
  et: etalonturve, etalonturbe
  fi: tietoturvan vähimmäisvaatimukset
  fr: exigences minimales de sécurité, socle de sécurité
  ga: riachtanais íosta slándála
  hr: minimalne sigurnosne mjere, osnovna zaštita
  hu: minimális biztonsági követelmények, alapvédelem, alapvédelmi
  it: misure minime di sicurezza, requisiti minimi di sicurezza
  lt: minimalūs saugumo reikalavimai
  lv: minimālās drošības prasības
  mt: rekwiżiti minimi tas-sigurtà
  nl: basisbeveiliging
  pl: minimalne wymagania bezpieczeństwa
  pt: requisitos mínimos de segurança
  ro: cerințe minime de securitate
  sk: minimálne bezpečnostné opatrenia, základná ochrana IT
  sl: minimalne varnostne zahteve, osnovna zaščita
  sv: grundläggande säkerhetskrav, basnivå för informationssäkerhet
  see: ISO 27001, security policy, BSI, IT-Grundschutz, Esquema Nacional de Seguridad, cybersecurity framework
  see da: D-mærket
  see de: Mindeststandard
  see en: cyber essentials
  see et: Eesti infoturbestandard, E-ITS
  see fi: Katakri, Julkri
  see fr: référentiel général de sécurité, RGS, hygiène informatique
  see nl: Baseline Informatiebeveiliging Overheid, BIO
  see pl: Krajowe Ramy Interoperacyjności, KRI
  see pt: quadro nacional de cibersegurança

IT-Grundschutz:
  bg: IT-Grundschutz
  cs: IT-Grundschutz
  da: IT-Grundschutz
  de: IT-Grundschutz, BSI-Grundschutz, Grundschutz
  el: IT-Grundschutz
  en: IT-Grundschutz
  es: IT-Grundschutz
  et: IT-Grundschutz
  fi: IT-Grundschutz
  fr: IT-Grundschutz
  ga: IT-Grundschutz
  hr: IT-Grundschutz
  hu: IT-Grundschutz
  it: IT-Grundschutz
  lt: IT-Grundschutz
  lv: IT-Grundschutz
  mt: IT-Grundschutz
  nl: IT-Grundschutz
  pl: IT-Grundschutz
  pt: IT-Grundschutz
  ro: IT-Grundschutz
  sk: IT-Grundschutz
  sl: IT-Grundschutz
  sv: IT-Grundschutz
  see: IT baseline protection, BSI, ISO 27001
  broader: IT baseline protection

SOC 2 report:
  bg: SOC 2
  cs: SOC 2
  da: SOC 2
  de: SOC 2, SOC-2-Bericht
  el: SOC 2
  en: SOC 2 report, SOC 2
  es: SOC 2, informe SOC 2
  et: SOC 2
  fi: SOC 2
  fr: SOC 2, rapport SOC 2, SOC2
  ga: SOC 2
  hr: SOC 2
  hu: SOC 2
  it: SOC 2
  lt: SOC 2
  lv: SOC 2
  mt: SOC 2
  nl: SOC 2, SOC 2-rapport
  pl: SOC 2, raport SOC 2
  pt: SOC 2
  ro: SOC 2
  sk: SOC 2
  sl: SOC 2
  sv: SOC 2
  see: audit, ISO 27001, ISAE 3402
  see da: revisorerklæring
  see en: SOC 1
  broader: audit report

ISAE 3402:
  bg: ISAE 3402
  cs: ISAE 3402
  da: ISAE 3402
  de: ISAE 3402
  el: ISAE 3402
  en: ISAE 3402
  es: ISAE 3402
  et: ISAE 3402
  fi: ISAE 3402
  fr: ISAE 3402
  ga: ISAE 3402
  hr: ISAE 3402
  hu: ISAE 3402
  it: ISAE 3402
  lt: ISAE 3402
  lv: ISAE 3402
  mt: ISAE 3402
  nl: ISAE 3402
  pl: ISAE 3402
  pt: ISAE 3402
  ro: ISAE 3402
  sk: ISAE 3402
  sl: ISAE 3402
  sv: ISAE 3402
  see: SOC 2 report, audit
  broader: audit report

common criteria:
  bg: общи критерии, Common Criteria
  cs: společná kritéria, Common Criteria
  da: Common Criteria
  de: Common Criteria
  el: Common Criteria, κοινά κριτήρια
  en: Common Criteria
  es: Common Criteria, criterios comunes
  et: Common Criteria, ühiskriteeriumid
  fi: Common Criteria
  fr: critères communs, Common Criteria
  ga: Common Criteria, critéir choiteanna
  hr: Common Criteria, zajednički kriteriji
  hu: Common Criteria, közös követelmények
  it: Common Criteria, criteri comuni
  lt: Common Criteria, bendrieji kriterijai
  lv: Common Criteria, kopējie kritēriji
  mt: Common Criteria, kriterji komuni
  nl: Common Criteria
  pl: Common Criteria, wspólne kryteria
  pt: Common Criteria, critérios comuns
  ro: Common Criteria, criterii comune
  sk: Common Criteria, spoločné kritériá
  sl: Common Criteria, skupna merila
  sv: Common Criteria
  see: certification, hardware security module, EUCC, product certification, IT security label
  broader: product certification
  see en: evaluation assurance level

EUCC:
  bg: EUCC
  cs: EUCC
  da: EUCC
  de: EUCC
  el: EUCC
  en: EUCC
  es: EUCC
  et: EUCC
  fi: EUCC
  fr: EUCC
  ga: EUCC
  hr: EUCC
  hu: EUCC
  it: EUCC
  lt: EUCC
  lv: EUCC
  mt: EUCC
  nl: EUCC
  pl: EUCC
  pt: EUCC
  ro: EUCC
  sk: EUCC
  sl: EUCC
  sv: EUCC
  see: common criteria, EUCS, product certification
  broader: common criteria

product certification:
  bg: сертифициране на продукти
  cs: certifikace výrobků
  da: produktcertificering
  de: Produktzertifizierung
  el: πιστοποίηση προϊόντων
  en: product certification
  es: certificado de producto
  et: toote sertifitseerimine
  fi: tuotesertifiointi, tuotesertifioinnin
  fr: certification de produits
  ga: deimhniú táirgí
  hr: certifikacija proizvoda
  hu: terméktanúsítás
  it: certificazione di prodotto
  lt: produktų sertifikavimas
  lv: produktu sertifikācija
  mt: ċertifikazzjoni tal-prodotti
  nl: productcertificering
  pl: certyfikacja wyrobów
  pt: certificado de produto
  ro: certificat de produs
  sk: certifikácia výrobkov
  sl: certificiranje proizvodov
  sv: produktcertifiering
  see: common criteria, certification, conformity assessment, quality label, EUCC, product testing
  broader: certification

payment card security:
  bg: сигурност на картови плащания
  cs: bezpečnost platebních karet
  da: betalingskortsikkerhed
  de: Kreditkartensicherheit
  el: ασφάλεια καρτών πληρωμής
  en: payment card security
  es: seguridad de tarjetas de pago
  et: maksekaartide turvalisus
  fi: maksukorttien tietoturva
  fr: sécurité des cartes de paiement
  ga: slándáil cártaí íocaíochta
  hr: sigurnost platnih kartica
  hu: bankkártya-biztonság
  it: sicurezza delle carte di pagamento
  lt: mokėjimo kortelių saugumas
  lv: maksājumu karšu drošība
  mt: sigurtà tal-karti tal-ħlas
  nl: betaalkaartbeveiliging
  pl: bezpieczeństwo kart płatniczych
  pt: segurança de cartões de pagamento
  ro: securitatea cardurilor de plată
  sk: bezpečnosť platobných kariet
  sl: varnost plačilnih kartic
  sv: kortsäkerhet
  see: payment, security audit, PCI DSS

PCI DSS:
  bg: PCI DSS, PCI
  cs: PCI DSS, PCI
  da: PCI DSS
  de: PCI DSS, PCI-Zertifizierung, PCI
  el: PCI DSS
  en: PCI DSS, PCI compliance
  es: PCI DSS
  et: PCI DSS
  fi: PCI DSS
  fr: PCI DSS, norme PCI
  ga: PCI DSS
  hr: PCI DSS, PCI
  hu: PCI DSS
  it: PCI DSS
  lt: PCI DSS
  lv: PCI DSS
  mt: PCI DSS
  nl: PCI DSS
  pl: PCI DSS, PCI
  pt: PCI DSS
  ro: PCI DSS
  sk: PCI DSS, PCI
  sl: PCI DSS, PCI
  sv: PCI DSS
  see: payment card security, payment card, security audit
  broader: payment card security

Gaia-X:
  bg: Gaia-X
  cs: Gaia-X
  da: Gaia-X
  de: Gaia-X
  el: Gaia-X
  en: Gaia-X
  es: Gaia-X
  et: Gaia-X
  fi: Gaia-X
  fr: Gaia X, GaiaX
  ga: Gaia-X
  hr: Gaia-X
  hu: Gaia-X
  it: Gaia-X
  lt: Gaia-X
  lv: Gaia-X
  mt: Gaia-X
  nl: Gaia-X
  pl: Gaia-X
  pt: Gaia-X
  ro: Gaia-X
  sk: Gaia-X
  sl: Gaia-X
  sv: Gaia-X
  see: data space, Gaia-X label, self-description, European data infrastructure, trust framework, International Data Spaces
  broader: European data infrastructure
  see de: GXFS
  see en: GXDCH

European data infrastructure:
  bg: европейска инфраструктура за данни
  cs: evropská datová infrastruktura
  da: europæisk datainfrastruktur
  de: europäische Dateninfrastruktur
  el: ευρωπαϊκή υποδομή δεδομένων
  en: European data infrastructure
  es: infraestructura europea de datos
  et: Euroopa andmetaristu
  fi: eurooppalainen datainfrastruktuuri
  fr: infrastructure européenne de données
  ga: bonneagar sonraí Eorpach
  hr: europska podatkovna infrastruktura
  hu: európai adatinfrastruktúra
  it: infrastruttura europea dei dati
  lt: Europos duomenų infrastruktūra
  lv: Eiropas datu infrastruktūra
  mt: infrastruttura Ewropea tad-data
  nl: Europese data-infrastructuur
  pl: europejska infrastruktura danych
  pt: infraestrutura europeia de dados
  ro: infrastructură europeană de date
  sk: európska dátová infraštruktúra
  sl: evropska podatkovna infrastruktura
  sv: europeisk datainfrastruktur
  see: Gaia-X, data infrastructure, data space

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
  see: Gaia-X, certification, sovereign cloud, cloud security certification
  broader: certification

self-description:
  bg: самоописание
  cs: vlastní popis
  da: selvbeskrivelse
  de: Selbstbeschreibung, Self-Description
  el: αυτοπεριγραφή
  en: self-description
  es: autodescripción
  et: enesekirjeldus, enesekirjeldused
  fi: itsekuvaus, itsekuvauksen
  fr: auto-description
  ga: féinchur síos
  hr: samoopis
  hu: önleírás
  it: autodescrizione
  lt: savęs aprašymas
  lv: pašapraksts
  mt: awtodeskrizzjoni
  nl: zelfbeschrijving
  pl: samoopis
  pt: autodescrição
  ro: autodescriere
  sk: vlastný opis
  sl: samoopis
  sv: självbeskrivning
  see: Gaia-X, verifiable credential, metadata, service description
  see el: περιγραφή παρόχου
  see en: Gaia-X credential
  broader: service description

service description:
  bg: описание на услугата
  cs: popis služby
  da: tjenestebeskrivelse
  de: Dienstbeschreibung
  el: περιγραφή υπηρεσίας
  en: service description
  es: descripción del servicio
  et: teenuse kirjeldus, teenuse kirjeldused
  fi: palvelukuvaus, palvelukuvauksen
  fr: description de service
  ga: cur síos ar sheirbhís
  hr: opis usluge
  hu: szolgáltatásleírás
  it: descrizione del servizio
  lt: paslaugos aprašymas
  lv: pakalpojuma apraksts
  mt: deskrizzjoni tas-servizz
  nl: dienstbeschrijving
  pl: opis usługi
  pt: descrição do serviço
  ro: descrierea serviciului
  sk: opis služby
  sl: opis storitve
  sv: tjänstebeskrivning
  see: self-description, service catalogue

trust service:
  bg: удостоверителна услуга, доставчик на удостоверителни услуги
  cs: služba vytvářející důvěru, kvalifikovaný poskytovatel
  da: tillidstjeneste
  de: Vertrauensdienst, Vertrauensdiensteanbieter, qualifizierter Vertrauensdienst
  el: υπηρεσία εμπιστοσύνης, πάροχος υπηρεσιών εμπιστοσύνης
  en: trust service, trust service provider
  es: servicio de confianza, prestador de servicios de confianza
  et: usaldusteenus, usaldusteenuse osutaja, usaldusteenused
  fi: luottamuspalvelu, luottamuspalvelujen tarjoaja
  fr: service de confiance, prestataire de services de confiance, PSCo, confiance qualifiée
  ga: seirbhís iontaoibhe
  hr: usluga povjerenja, pružatelj usluga povjerenja
  hu: bizalmi szolgáltatás, bizalmi szolgáltató
  it: servizio fiduciario, prestatore di servizi fiduciari, QTSP
  lt: patikimumo užtikrinimo paslauga
  lv: uzticamības pakalpojums
  mt: servizz fiduċjarju
  nl: vertrouwensdienst, verlener van vertrouwensdiensten
  pl: usługa zaufania, dostawca usług zaufania, kwalifikowany dostawca usług
  pt: serviço de confiança, prestador de serviços de confiança
  ro: serviciu de încredere, prestator de servicii de încredere, servicii de încredere
  sk: dôveryhodná služba, poskytovateľ dôveryhodných služieb, dôveryhodných služieb
  sl: storitev zaupanja, ponudnik storitev zaupanja
  sv: betrodd tjänst, tillhandahållare av betrodda tjänster
  see: electronic signature, digital identity, trust framework, eIDAS
  see en: trusted list
  see fr: tiers de confiance

eIDAS:
  bg: eIDAS
  cs: eIDAS
  da: eIDAS
  de: eIDAS
  el: eIDAS
  en: eIDAS
  es: eIDAS
  et: eIDAS
  fi: eIDAS
  fr: eIDAS
  ga: eIDAS
  hr: eIDAS
  hu: eIDAS
  it: eIDAS
  lt: eIDAS
  lv: eIDAS
  mt: eIDAS
  nl: eIDAS
  pl: eIDAS
  pt: eIDAS
  ro: eIDAS
  sk: eIDAS
  sl: eIDAS
  sv: eIDAS
  see: trust service, electronic signature, digital identity
  broader: EU regulation

trust framework:
  bg: рамка за доверие
  cs: rámec důvěry
  da: tillidsramme
  de: Vertrauensrahmen
  el: πλαίσιο εμπιστοσύνης
  en: trust framework
  es: marco de confianza
  et: usaldusraamistik
  fi: luottamuskehys, luottamuskehyksen
  fr: cadre de confiance
  ga: creat iontaoibhe
  hr: okvir povjerenja
  hu: bizalmi keretrendszer
  it: quadro di fiducia
  lt: pasitikėjimo sistema
  lv: uzticamības ietvars
  mt: qafas ta' fiduċja
  nl: vertrouwenskader
  pl: ramy zaufania
  pt: quadro de confiança
  ro: cadru de încredere
  sk: rámec dôvery
  sl: okvir zaupanja
  sv: tillitsramverk
  see: Gaia-X, trust service, trust anchor, trust
  see bg: доверие
  see cs: důvěryhodnost
  see da: tillid
  see de: Vertrauenswürdigkeit
  see el: εμπιστοσύνη
  see en: trustworthiness
  see es: confianza digital
  see fi: luottamusverkosto
  see fr: confiance numérique
  see ga: iontaoibh
  see hr: digitalno povjerenje
  see it: fiducia digitale
  see lt: patikimumas
  see lv: uzticamība
  see mt: fiduċja
  see nl: digitaal vertrouwen
  see pl: zaufanie cyfrowe
  see pt: confiança digital
  see sk: dôveryhodnosť
  see sv: digital tillit

trust anchor:
  bg: котва на доверие
  cs: kotva důvěry
  da: tillidsanker
  de: Vertrauensanker
  el: άγκυρα εμπιστοσύνης
  en: trust anchor
  es: ancla de confianza
  et: usaldusankur
  fi: luottamusankkuri
  fr: ancre de confiance
  ga: trust anchor
  hr: sidro povjerenja
  hu: bizalmi horgony
  it: ancora di fiducia
  lt: trust anchor
  lv: uzticamības enkurs
  mt: trust anchor
  nl: vertrouwensanker
  pl: kotwica zaufania
  pt: âncora de confiança
  ro: ancoră de încredere
  sk: kotva dôvery
  sl: sidro zaupanja
  sv: tillitsankare
  see: trust framework, certificate authority

accreditation:
  bg: акредитация, акредитиран
  cs: akreditace
  da: akkreditering, akkrediteret
  de: Akkreditierung, akkreditiert
  el: διαπίστευση, διαπιστευμένος
  en: accreditation, accredited
  es: acreditación, acreditado
  et: akrediteerimine, akrediteeritud, akrediteerimise
  fi: akkreditointi, akkreditoitu, akkreditoinnin, akkreditoidun
  fr: accréditation, accrédité
  ga: creidiúnú, creidiúnaithe
  hr: akreditacija, akreditirani
  hu: akkreditáció, akkreditálás, akkreditált
  it: accreditamento
  lt: akreditacija, akreditavimas, akredituotas
  lv: akreditācija, akreditēts
  mt: akkreditazzjoni, akkreditament
  nl: accreditatie, geaccrediteerd
  pl: akredytacja, akredytowany
  pt: acreditação, acreditado, credenciação, credenciamento, acreditações
  ro: acreditare, acreditări
  sk: akreditácia, akreditácií
  sl: akreditacija, akreditiran
  sv: ackreditering, ackrediterad
  see: certification, conformity assessment, accreditation body, testing laboratory
  see bg: БСА
  see cs: ČIA
  see el: ΕΣΥΔ
  see es: ENAC
  see fr: COFRAC, agrément
  see hr: HAA
  see it: Accredia
  see pl: PCA
  see pt: IPAC
  see ro: RENAR
  see sk: SNAS
  see sl: Slovenska akreditacija

accreditation body:
  bg: орган по акредитация
  cs: akreditační orgán
  da: akkrediteringsorgan
  de: Akkreditierungsstelle
  el: οργανισμός διαπίστευσης
  en: accreditation body
  es: organismo de acreditación
  et: akrediteerimisasutus
  fi: akkreditointielin
  fr: organisme d'accréditation
  ga: comhlacht creidiúnúcháin
  hr: akreditacijsko tijelo
  hu: akkreditáló testület
  it: organismo di accreditamento
  lt: akreditacijos įstaiga
  lv: akreditācijas iestāde
  mt: korp ta' akkreditazzjoni
  nl: accreditatie-instantie
  pl: jednostka akredytująca
  pt: organismo de acreditação
  ro: organism de acreditare
  sk: akreditačný orgán
  sl: akreditacijski organ
  sv: ackrediteringsorgan
  see: accreditation

conformity assessment:
  bg: оценяване на съответствието
  cs: posuzování shody
  da: overensstemmelsesvurdering
  de: Konformitätsbewertung
  el: αξιολόγηση της συμμόρφωσης
  en: conformity assessment
  es: evaluación de la conformidad
  et: vastavushindamine, vastavuse hindamine, vastavushindamise
  fi: vaatimustenmukaisuuden arviointi
  fr: évaluation de la conformité
  ga: measúnú comhréireachta
  hr: ocjenjivanje sukladnosti
  hu: megfelelőségértékelés
  it: valutazione della conformità
  lt: atitikties vertinimas
  lv: atbilstības novērtēšana, atbilstības novērtējums
  mt: valutazzjoni tal-konformità
  nl: conformiteitsbeoordeling
  pl: ocena zgodności
  pt: avaliação da conformidade
  ro: evaluarea conformității
  sk: posudzovanie zhody
  sl: ugotavljanje skladnosti
  sv: bedömning av överensstämmelse
  see: CE marking, certification, accreditation, notified body
  see de: Konformität
  see en: conformity

notified body:
  bg: нотифициран орган
  cs: notifikovaná osoba, oznámený subjekt
  da: bemyndiget organ
  de: benannte Stelle
  el: κοινοποιημένος οργανισμός
  en: notified body
  es: organismo notificado
  et: teavitatud asutus, teavitatud asutused
  fi: ilmoitettu laitos
  fr: organisme notifié
  ga: comhlacht dá dtugtar fógra
  hr: prijavljeno tijelo
  hu: bejelentett szervezet
  it: organismo notificato
  lt: notifikuotoji įstaiga
  lv: paziņotā struktūra
  mt: korp notifikat
  nl: aangemelde instantie
  pl: jednostka notyfikowana
  pt: organismo notificado
  ro: organism notificat
  sk: notifikovaná osoba
  sl: priglašeni organ
  sv: anmält organ
  see: conformity assessment, CE marking

CE marking:
  bg: маркировка CE, CE маркировка, CE знак, CE сертификат
  cs: označení CE, certifikát CE
  da: CE-mærkning, CE-mærke
  de: CE-Kennzeichnung, CE-Zeichen
  el: σήμανση CE, CE
  en: CE marking, CE mark, CE certificate
  es: marcado CE, certificado CE
  et: CE-märgis, CE märk
  fi: CE-merkintä
  fr: marquage CE
  ga: marcáil CE
  hr: oznaka CE, CE certifikat, CE znak
  hu: CE-jelölés
  it: marcatura CE, marchio CE, certificazione CE
  lt: CE ženklas, CE ženklinimas, CE
  lv: CE zīme, CE marķējums, CE
  mt: marka CE, CE
  nl: CE-markering
  pl: oznakowanie CE, znak CE, certyfikat CE
  pt: marcação CE, marca CE, certificado CE
  ro: marcaj CE
  sk: označenie CE, certifikát CE
  sl: oznaka CE, CE certifikat
  sv: CE-märkning
  see: conformity assessment, product safety, declaration of conformity, notified body

declaration of conformity:
  bg: декларация за съответствие
  cs: prohlášení o shodě
  da: overensstemmelseserklæring
  de: Konformitätserklärung
  el: δήλωση συμμόρφωσης
  en: declaration of conformity
  es: declaración de conformidad
  et: vastavusdeklaratsioon
  fi: vaatimustenmukaisuusvakuutus, vaatimustenmukaisuusvakuutuksen
  fr: déclaration de conformité
  ga: dearbhú comhréireachta
  hr: izjava o sukladnosti
  hu: megfelelőségi nyilatkozat
  it: dichiarazione di conformità
  lt: atitikties deklaracija
  lv: atbilstības deklarācija
  mt: dikjarazzjoni ta' konformità
  nl: conformiteitsverklaring
  pl: deklaracja zgodności
  pt: declaração de conformidade
  ro: declarație de conformitate
  sk: vyhlásenie o zhode
  sl: izjava o skladnosti
  sv: försäkran om överensstämmelse
  see: CE marking, conformity assessment

compliance:
  bg: съответствие, нормативно съответствие, спазване на закона
  cs: compliance, dodržování předpisů, soulad s předpisy, soulad, shoda s předpisy
  da: compliance, overholdelse af regler, regeloverholdelse, overholde regler, regelefterlevelse
  de: Compliance, Regelkonformität, Regeleinhaltung, konform, Vorschriften einhalten
  el: συμμόρφωση, κανονιστική συμμόρφωση, συμμορφώνομαι, compliance
  en: compliance, regulatory compliance, compliant, comply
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
  see el: κανονιστικές απαιτήσεις
  see en: regulatory requirements

governance:
  bg: управление на организацията
  cs: správa a řízení, governance
  da: governance, god ledelse, ?styring
  de: Governance, ?Steuerung
  el: διακυβέρνηση, χρηστή διακυβέρνηση
  en: governance
  es: gobernanza, buen gobierno
  et: juhtimistava, valitsemistava
  fi: hallintotapa, hallintomalli, governance, hallinnointi, hallintotavan, hallinnoinnin
  fr: gouvernance
  ga: rialachas, rialachais
  hr: upravljanje organizacijom
  hu: szervezetirányítás
  it: governance
  lt: valdysena
  lv: pārvaldības modelis
  mt: governanza
  nl: governance, deugdelijk bestuur, bestuursmodel, goed bestuur
  pl: zarządzanie organizacją, ład organizacyjny, governance
  pt: governação, governança, bom governo
  ro: guvernanță
  sk: správa a riadenie
  sl: upravljanje organizacije
  sv: styrning, styrmodell, governance, ledning och styrning
  see: compliance, data governance, corporate governance
  see en: steering committee
  see fr: instances de gouvernance, comité de pilotage
  see hu: irányítási rendszer
  see it: cabina di regia
  see nl: bestuur
  see sv: styrelse

corporate governance:
  bg: корпоративно управление
  cs: správa a řízení společností
  da: god selskabsledelse
  de: Unternehmensführung
  el: εταιρική διακυβέρνηση
  en: corporate governance
  es: gobierno corporativo
  et: ühingujuhtimine, ühingujuhtimise
  fi: hyvä hallintotapa
  fr: gouvernance d'entreprise
  ga: rialachas corparáideach
  hr: korporativno upravljanje
  hu: vállalatirányítás
  it: governo societario, corporate governance
  lt: bendrovių valdymas
  lv: korporatīvā pārvaldība
  mt: governanza korporattiva
  nl: corporate governance
  pl: ład korporacyjny
  pt: governo das sociedades, governança corporativa
  ro: guvernanță corporativă
  sk: riadenie spoločností
  sl: korporativno upravljanje, upravljanje podjetij
  sv: bolagsstyrning
  see: governance, company
  broader: governance

data governance:
  bg: управление на данните
  cs: správa dat, řízení dat, data governance
  da: datastyring, datagovernance, dataforvaltning, data governance
  de: Data Governance, Datensteuerung
  el: διακυβέρνηση δεδομένων, data governance
  en: data governance, data stewardship
  es: gobernanza de datos, gobierno del dato
  et: andmehaldus, andmete valitsemine, andmejuhtimine, andmete valitsemise, andmejuhtimise
  fi: datan hallinta, tiedonhallinta, datahallinto, datahallinnon
  fr: gouvernance des données
  ga: rialachas sonraí
  hr: podatkovno upravljanje, data governance
  hu: adatkormányzás, adatgazdálkodás
  it: governance dei dati
  lt: duomenų valdysena
  lv: datu pārvaldība
  mt: governanza tad-data
  nl: datagovernance, data governance
  pl: ład danych, data governance, nadzór nad danymi
  pt: governação de dados, governança de dados
  ro: guvernanța datelor
  sk: správa údajov, riadenie údajov, správa dát, data governance
  sl: upravljanje podatkov, upravljanje s podatki, data governance
  sv: datastyrning, dataförvaltning, data governance
  see: data quality, governance, data management, data strategy, Data Governance Act
  broader: governance
  see hu: adatkezelési stratégia

quality label:
  bg: знак за качество, маркировка за качество
  cs: značka kvality, pečeť kvality, známka kvality, ?pečeť, značka jakosti
  da: kvalitetsmærke, mærkningsordning, ?mærkning, kvalitetsstempel
  de: Gütesiegel, Qualitätssiegel, Prüfsiegel, ?Label, Gütezeichen, ?Siegel
  el: σήμα ποιότητας, σήμα εμπιστοσύνης, ?σήμα, σφραγίδα ποιότητας
  en: quality label, seal of approval, trust mark, quality mark, seal of quality
  es: sello de calidad, distintivo de calidad, etiqueta de calidad, marca de calidad
  et: kvaliteedimärk, kvaliteedimärgis, kvaliteedimärgised
  fi: laatumerkki, laatuleima
  fr: label de qualité, ?label, signe de qualité
  ga: lipéad cáilíochta, marc cáilíochta, séala cáilíochta
  hr: znak kvalitete, oznaka kvalitete
  hu: minőségi védjegy, minősítő védjegy, minőségi pecsét
  it: marchio di qualità, sigillo di qualità, etichetta di qualità, bollino di qualità
  lt: kokybės ženklas
  lv: kvalitātes zīme, kvalitātes marķējums
  mt: marka tal-kwalità, tikketta tal-kwalità
  nl: keurmerk, kwaliteitslabel, kwaliteitskeurmerk, kwaliteitszegel, kwaliteitsmerk, ?label
  pl: znak jakości, znak zaufania
  pt: selo de qualidade, rótulo de qualidade, marca de qualidade
  ro: marcă de calitate, etichetă de calitate
  sk: značka kvality, pečať kvality
  sl: znak kakovosti, oznaka kakovosti
  sv: kvalitetsmärkning, kvalitetsmärke, kvalitetsstämpel, ?märkning, ?sigill
  see: certification, eco-label, quality control, product certification
  see fr: label rouge
  see it: certificazione di qualità prodotto
  see pl: znak jakości Q

data quality:
  bg: качество на данните
  cs: kvalita dat, kvalita údajů
  da: datakvalitet, kvalitet af data
  de: Datenqualität, Qualität der Daten
  el: ποιότητα δεδομένων
  en: data quality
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
  pl: jakość danych
  pt: qualidade dos dados, qualidade de dados
  ro: calitatea datelor
  sk: kvalita údajov, kvalita dát
  sl: kakovost podatkov
  sv: datakvalitet
  see: data governance, data cleaning, FAIR data
  see da: dårlige data
  see de: schlechte Daten
  see el: αξιοπιστία δεδομένων
  see en: data accuracy
  see pl: dobre dane
  see sv: dålig data

data sovereignty:
  bg: суверенитет на данните, контрол върху данните
  cs: datová suverenita, suverenita dat
  da: datasuverænitet, kontrol over data
  de: Datensouveränität, Datenhoheit, Kontrolle über Daten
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
  see: digital sovereignty, data residency, data space, data ownership, sovereign cloud, data storage in the EU
  broader: digital sovereignty
  see de: Souveränität

data residency:
  bg: местоположение на данните
  cs: umístění dat, lokalizace dat
  da: dataplacering
  de: Datenstandort, Datenhaltung
  el: τοποθεσία δεδομένων
  en: data residency, data location, data localisation
  es: residencia de datos, ubicación de los datos
  et: andmete asukoht, andmete asukohti
  fi: datan sijainti
  fr: localisation des données, résidence des données
  ga: suíomh sonraí
  hr: lokacija podataka
  hu: adatok tárolási helye
  it: residenza dei dati, localizzazione dei dati
  lt: duomenų buvimo vieta
  lv: datu atrašanās vieta
  mt: residenza tad-data, lokalizzazzjoni tad-data
  nl: datalocatie, datalokalisatie
  pl: lokalizacja danych, rezydencja danych
  pt: localização dos dados, residência de dados
  ro: localizarea datelor, rezidența datelor
  sk: umiestnenie údajov, lokalizácia údajov
  sl: lokacija podatkov
  sv: datalokalisering, datans plats
  see: data sovereignty, international data transfer, cloud region, data storage in the EU, server location, sovereign cloud
  see bg: сървър в България, данни в България
  see cs: data v Česku, servery v Česku
  see da: data i Danmark, dansk datacenter, lagring i Danmark
  see de: Daten in Deutschland, Serverstandort Deutschland, Datenspeicherung in Deutschland
  see el: φιλοξενία στην Ελλάδα
  see es: datos en España, servidores en España
  see fi: data Suomessa, suomalainen datakeskus, tiedot Suomessa
  see fr: hébergé en France, données en France
  see hr: podaci u Hrvatskoj, server u Hrvatskoj
  see hu: adatok Magyarországon, magyar adatközpont, hazai adattárolás
  see it: dati in Italia, server in Italia
  see nl: data in Nederland, datacenter in Nederland
  see pl: serwer w Polsce, dane w Polsce
  see pt: dados em Portugal, servidores em Portugal
  see ro: date în România, servere în România
  see sk: dáta na Slovensku, servery na Slovensku
  see sl: strežnik v Sloveniji, podatki v Sloveniji
  see sv: data i Sverige, lagring i Sverige, svenskt datacenter

data storage in the EU:
  bg: съхранение на данни в ЕС, сървъри в ЕС
  cs: data v EU, servery v EU
  da: datalagring i EU, data i EU, hostet i EU
  de: Datenspeicherung in der EU, gehostet in Europa, Hosting in der EU
  el: αποθήκευση δεδομένων στην ΕΕ, δεδομένα στην Ευρώπη
  en: EU data storage, data in Europe, EU hosting, hosted in Europe
  es: datos en la UE, servidores en Europa, datos en Europa, alojado en la UE
  et: andmed Euroopa Liidus
  fi: tiedot EU-alueella, data EU:ssa
  fr: hébergement en Europe, données en Europe, hébergé en UE
  ga: sonraí san Aontas
  hr: pohrana podataka u EU, serveri u EU
  hu: adattárolás az EU-ban, adatok az EU-ban
  it: dati in Europa, server in Europa, ospitato in Europa
  lt: duomenų laikymas ES
  lv: datu glabāšana ES
  mt: ħażna tad-data fl-UE
  nl: dataopslag in de EU, data in Europa, opslag in Europa, gehost in de EU, gehost in Europa
  pl: dane w UE, serwery w UE, hosting w UE
  pt: dados na UE, dados na Europa, servidores na Europa
  ro: stocarea datelor în UE, date stocate în Europa, servere în Europa
  sk: údaje v EÚ, servery v EÚ
  sl: hramba podatkov v EU, strežniki v EU
  sv: datalagring inom EU, data inom EU, lagras inom EU
  see: data residency, European provider, data sovereignty
  broader: data residency

European provider:
  bg: европейски доставчик, доставчик от ЕС, европейска компания
  cs: evropský poskytovatel, poskytovatel z EU, evropská firma
  da: europæisk udbyder, europæisk leverandør
  de: europäischer Anbieter, EU-Anbieter, Anbieter aus Europa, Made in Europe
  el: ευρωπαϊκός πάροχος, πάροχος από την ΕΕ, ευρωπαϊκή εταιρεία
  en: European provider, EU provider, European company, EU company, Made in Europe
  es: proveedor europeo, empresa europea, hecho en Europa
  et: Euroopa teenusepakkuja, Euroopa pakkuja, Euroopa ettevõte
  fi: eurooppalainen palveluntarjoaja, eurooppalainen toimittaja
  fr: fournisseur européen, entreprise européenne, Made in Europe
  ga: soláthraí Eorpach
  hr: europski pružatelj, europski dobavljač, europska tvrtka
  hu: európai szolgáltató, EU-s szolgáltató
  it: fornitore europeo, azienda europea, Made in Europe
  lt: Europos tiekėjas, Europos paslaugų teikėjas, Europos įmonė
  lv: Eiropas pakalpojumu sniedzējs, Eiropas piegādātājs, Eiropas uzņēmums
  mt: fornitur Ewropew
  nl: Europese aanbieder, Europese leverancier, aanbieder uit Europa
  pl: europejski dostawca, dostawca z UE, europejska firma
  pt: fornecedor europeu, fornecedores europeus, empresa europeia, feito na Europa
  ro: furnizor european, furnizori europeni, firmă europeană
  sk: európsky poskytovateľ, európsky dodávateľ, európska firma
  sl: evropski ponudnik, evropsko podjetje
  sv: europeisk leverantör, leverantör inom EU
  see: digital sovereignty, cloud provider, European alternative, data storage in the EU, sovereign cloud
  see bg: български доставчик
  see cs: český poskytovatel
  see da: dansk udbyder, dansk leverandør, dansk alternativ
  see de: deutscher Anbieter, Made in Germany, aus Deutschland
  see fi: suomalainen toimittaja, kotimainen palveluntarjoaja, suomalainen pilvipalvelu, kotimainen, kotimaisen
  see hr: hrvatski pružatelj
  see hu: magyar szolgáltató, hazai szolgáltató, magyar felhő
  see nl: Nederlandse aanbieder, Nederlandse cloud, Belgische aanbieder
  see pl: polski dostawca
  see sk: slovenský poskytovateľ
  see sl: slovenski ponudnik
  see sv: svensk leverantör, svensk molntjänst, svenskt alternativ

European alternative:
  bg: европейска алтернатива
  cs: evropská alternativa
  da: europæisk alternativ
  de: europäische Alternative
  el: ευρωπαϊκή εναλλακτική
  en: European alternative
  es: alternativa europea
  et: Euroopa alternatiiv
  fi: eurooppalainen vaihtoehto
  fr: alternative européenne, alternative aux GAFAM
  ga: rogha Eorpach
  hr: europska alternativa
  hu: európai alternatíva
  it: alternativa europea
  lt: europietiška alternatyva
  lv: Eiropas alternatīva
  mt: alternattiva Ewropea
  nl: Europees alternatief
  pl: europejska alternatywa
  pt: alternativa europeia
  ro: alternativă europeană
  sk: európska alternatíva
  sl: evropska alternativa
  sv: europeiskt alternativ
  see: European provider, digital sovereignty, alternative

extraterritorial access:
  bg: извънтериториален достъп, достъп на чужди власти
  cs: extrateritoriální přístup, přístup cizích úřadů
  da: ekstraterritorial adgang
  de: extraterritorialer Zugriff, Zugriff durch Drittstaaten
  el: εξωεδαφική πρόσβαση
  en: extraterritorial access, foreign government access, third-country access
  es: acceso extraterritorial
  et: eksterritoriaalne juurdepääs
  fi: ekstraterritoriaalinen pääsy
  fr: accès extraterritorial, lois extraterritoriales
  ga: rochtain eischríochach
  hr: izvanteritorijalni pristup
  hu: extraterritoriális hozzáférés
  it: accesso extraterritoriale
  lt: eksteritoriali prieiga
  lv: eksteritoriāla piekļuve
  mt: aċċess extraterritorjali
  nl: extraterritoriale toegang
  pl: dostęp eksterytorialny
  pt: acesso extraterritorial
  ro: acces extrateritorial
  sk: extrateritoriálny prístup
  sl: ekstrateritorialni dostop
  sv: extraterritoriell åtkomst
  see: digital sovereignty, international data transfer, CLOUD Act, Patriot Act
  see da: amerikansk adgang
  see de: US-Zugriff
  see en: FISA
  see fr: FISA
  see hu: amerikai hozzáférés
  see nl: Amerikaanse toegang
  see sv: amerikansk åtkomst

CLOUD Act:
  bg: CLOUD Act
  cs: CLOUD Act
  da: CLOUD Act
  de: CLOUD Act
  el: CLOUD Act
  en: CLOUD Act
  es: CLOUD Act
  et: CLOUD Act
  fi: CLOUD Act
  fr: CLOUD Act
  ga: CLOUD Act
  hr: CLOUD Act
  hu: CLOUD Act
  it: CLOUD Act
  lt: CLOUD Act
  lv: CLOUD Act
  mt: CLOUD Act
  nl: CLOUD Act
  pl: CLOUD Act
  pt: CLOUD Act
  ro: CLOUD Act
  sk: CLOUD Act
  sl: CLOUD Act
  sv: CLOUD Act
  see: extraterritorial access, digital sovereignty, Patriot Act

Patriot Act:
  bg: Patriot Act
  cs: Patriot Act
  da: Patriot Act
  de: Patriot Act
  el: Patriot Act
  en: Patriot Act
  es: Patriot Act
  et: Patriot Act
  fi: Patriot Act
  fr: Patriot Act
  ga: Patriot Act
  hr: Patriot Act
  hu: Patriot Act
  it: Patriot Act
  lt: Patriot Act
  lv: Patriot Act
  mt: Patriot Act
  nl: Patriot Act
  pl: Patriot Act
  pt: Patriot Act
  ro: Patriot Act
  sk: Patriot Act
  sl: Patriot Act
  sv: Patriot Act
  see: extraterritorial access, CLOUD Act

ISO 9001:
  bg: ISO 9001
  cs: ISO 9001
  da: ISO 9001
  de: ISO 9001
  el: ISO 9001
  en: ISO 9001, ISO9001
  es: ISO 9001, ISO9001, norma ISO 9001
  et: ISO 9001
  fi: ISO 9001
  fr: ISO 9001, ISO9001
  ga: ISO 9001
  hr: ISO 9001
  hu: ISO 9001
  it: ISO 9001, ISO9001, certificazione ISO 9001
  lt: ISO 9001
  lv: ISO 9001
  mt: ISO 9001
  nl: ISO 9001, ISO9001
  pl: ISO 9001
  pt: ISO 9001, ISO9001, norma ISO 9001
  ro: ISO 9001, ISO9001, certificare ISO 9001
  sk: ISO 9001
  sl: ISO 9001
  sv: ISO 9001
  see: quality control, certification, quality certification, quality management
  see cs: řízení kvality ISO
  see es: sistema de calidad
  see fr: norme qualité
  see hr: upravljanje kvalitetom ISO
  see it: sistema qualità
  see pl: zarządzanie jakością ISO
  see pt: sistema da qualidade
  see ro: sistem de calitate
  see sl: vodenje kakovosti ISO
  broader: quality certification

quality certification:
  bg: сертификат за качество
  cs: certifikát kvality
  da: kvalitetscertificering
  de: Qualitätszertifikat
  el: πιστοποίηση ποιότητας
  en: quality certification, quality management certificate
  es: certificado de calidad
  et: kvaliteedisertifikaat, kvaliteedisertifikaadi
  fi: laatusertifikaatti
  fr: certification qualité
  ga: deimhniú cáilíochta
  hr: certifikat kvalitete
  hu: minőségtanúsítás
  it: certificazione di qualità
  lt: kokybės sertifikatas
  lv: kvalitātes sertifikāts
  mt: ċertifikazzjoni tal-kwalità
  nl: kwaliteitscertificaat
  pl: certyfikat jakości
  pt: certificado de qualidade
  ro: certificat de calitate
  sk: certifikát kvality
  sl: certifikat kakovosti
  sv: kvalitetscertifiering
  see: ISO 9001, quality management, quality label
  broader: certification

environmental management system:
  bg: система за управление на околната среда
  cs: systém environmentálního managementu
  da: miljøledelse, miljøledelsessystem
  de: Umweltmanagement, Umweltmanagementsystem
  el: σύστημα περιβαλλοντικής διαχείρισης
  en: environmental management system
  es: sistema de gestión ambiental, gestión medioambiental
  et: keskkonnajuhtimissüsteem
  fi: ympäristöjärjestelmä, ympäristöjohtaminen, ympäristöjohtamisen
  fr: système de management environnemental, management environnemental, SME environnement
  ga: córas bainistíochta comhshaoil
  hr: sustav upravljanja okolišem
  hu: környezetközpontú irányítási rendszer, környezetirányítás
  it: sistema di gestione ambientale
  lt: aplinkos vadybos sistema, aplinkosaugos vadyba
  lv: vides pārvaldības sistēma
  mt: sistema ta' ġestjoni ambjentali
  nl: milieumanagement, milieubeheersysteem
  pl: system zarządzania środowiskowego, zarządzanie środowiskowe
  pt: sistema de gestão ambiental
  ro: sistem de management de mediu
  sk: systém environmentálneho manažérstva
  sl: sistem ravnanja z okoljem
  sv: miljöledningssystem, miljöledning
  see: eco-label, certification, ISO 14001, EMAS
  see en: environmental certificate
  see es: certificado ambiental
  see it: certificazione ambientale
  see pt: certificação ambiental
  see ro: certificare de mediu

ISO 14001:
  bg: ISO 14001, ISO14001
  cs: ISO 14001, ISO14001
  da: ISO 14001, ISO14001
  de: ISO 14001, ISO14001
  el: ISO 14001, ISO14001
  en: ISO 14001, ISO14001
  es: ISO 14001, ISO14001
  et: ISO 14001, ISO14001
  fi: ISO 14001, ISO14001
  fr: ISO 14001, ISO14001
  ga: ISO 14001, ISO14001
  hr: ISO 14001, ISO14001
  hu: ISO 14001, ISO14001
  it: ISO 14001, ISO14001
  lt: ISO 14001, ISO14001
  lv: ISO 14001, ISO14001
  mt: ISO 14001, ISO14001
  nl: ISO 14001, ISO14001
  pl: ISO 14001, ISO14001
  pt: ISO 14001, ISO14001
  ro: ISO 14001, ISO14001
  sk: ISO 14001, ISO14001
  sl: ISO 14001, ISO14001
  sv: ISO 14001, ISO14001
  see: environmental management system, EMAS
  broader: environmental management system

EMAS:
  bg: EMAS
  cs: EMAS
  da: EMAS
  de: EMAS
  el: EMAS
  en: EMAS
  es: EMAS
  et: EMAS
  fi: EMAS
  fr: EMAS
  ga: EMAS
  hr: EMAS
  hu: EMAS
  it: EMAS
  lt: EMAS
  lv: EMAS
  mt: EMAS
  nl: EMAS
  pl: EMAS
  pt: EMAS
  ro: EMAS
  sk: EMAS
  sl: EMAS
  sv: EMAS
  see: environmental management system, ISO 14001
  broader: environmental management system

data protection certification:
  bg: сертифициране за защита на данните
  cs: osvědčení o ochraně údajů
  da: databeskyttelsescertificering
  de: Datenschutz-Zertifizierung, Datenschutzsiegel
  el: πιστοποίηση προστασίας δεδομένων
  en: data protection certification, GDPR certification, privacy seal
  es: certificación de protección de datos
  et: andmekaitsesertifikaat, andmekaitsesertifikaadi
  fi: tietosuojasertifiointi, tietosuojasertifioinnin
  fr: certification RGPD, certification de protection des données, label RGPD
  ga: deimhniú cosanta sonraí
  hr: certifikat za zaštitu podataka
  hu: adatvédelmi tanúsítás
  it: certificazione della protezione dei dati, certificazione GDPR
  lt: duomenų apsaugos sertifikavimas
  lv: datu aizsardzības sertifikācija
  mt: ċertifikazzjoni tal-protezzjoni tad-data
  nl: AVG-certificering, AVG-keurmerk
  pl: certyfikacja ochrony danych, certyfikat RODO
  pt: certificação de proteção de dados, certificação RGPD
  ro: certificare privind protecția datelor
  sk: certifikácia ochrany údajov
  sl: certifikat za varstvo podatkov
  sv: dataskyddscertifiering, GDPR-certifiering
  see: data protection, GDPR, certification, ISO 27701, EU Cloud Code of Conduct, cloud privacy standard
  broader: certification
  see en: Europrivacy

ISO 27701:
  bg: ISO 27701
  cs: ISO 27701
  da: ISO 27701
  de: ISO 27701
  el: ISO 27701
  en: ISO 27701
  es: ISO 27701
  et: ISO 27701
  fi: ISO 27701
  fr: ISO 27701
  ga: ISO 27701
  hr: ISO 27701
  hu: ISO 27701
  it: ISO 27701
  lt: ISO 27701
  lv: ISO 27701
  mt: ISO 27701
  nl: ISO 27701
  pl: ISO 27701
  pt: ISO 27701
  ro: ISO 27701
  sk: ISO 27701
  sl: ISO 27701
  sv: ISO 27701
  see: data protection certification, ISO 27001
  broader: data protection certification

health data hosting certification:
  bg: сертифициран хостинг на здравни данни
  cs: certifikovaný hosting zdravotních dat
  da: certificeret hosting af sundhedsdata
  de: Gesundheitsdaten-Hosting, zertifiziertes Gesundheitsdaten-Hosting, HDS
  el: πιστοποιημένη φιλοξενία δεδομένων υγείας
  en: health data hosting certification, health data hosting, HDS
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
  nl: gecertificeerde hosting van zorgdata
  pl: certyfikowany hosting danych medycznych
  pt: alojamento certificado de dados de saúde
  ro: găzduire certificată a datelor medicale
  sk: certifikovaný hosting zdravotných údajov
  sl: certificirano gostovanje zdravstvenih podatkov
  sv: certifierad lagring av hälsodata
  see: health data, cloud security certification, electronic health record
  broader: certification
  see en: healthcare cloud
  see nl: NEN 7510

automotive information security:
  bg: TISAX, информационна сигурност в автомобилната индустрия
  cs: TISAX, bezpečnost informací v automobilovém průmyslu
  da: TISAX
  de: TISAX, Informationssicherheit Automobilindustrie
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
  see de: VDA ISA

code of conduct:
  bg: кодекс за поведение, етичен кодекс, правила за поведение
  cs: kodex chování, etický kodex, pravidla chování
  da: adfærdskodeks, etisk kodeks
  de: Verhaltenskodex, Verhaltensregeln
  el: κώδικας δεοντολογίας, κώδικας συμπεριφοράς, κώδικας ηθικής
  en: code of conduct, code of ethics, ethics code, conduct rules
  es: código de conducta, código ético, código deontológico, normas de conducta
  et: käitumisjuhend, eetikakoodeks
  fi: käytännesäännöt, eettiset ohjeet
  fr: code de conduite, charte éthique, code de déontologie, règles de conduite
  ga: cód iompair, cód eitice
  hr: kodeks ponašanja, etički kodeks, pravila ponašanja
  hu: magatartási kódex, etikai kódex
  it: codice di condotta, codice etico, codice deontologico, codice di comportamento
  lt: elgesio kodeksas, etikos kodeksas
  lv: rīcības kodekss, ētikas kodekss
  mt: kodiċi ta' kondotta, kodiċi ta' etika
  nl: gedragscode, ethische code
  pl: kodeks postępowania, kodeks etyki, kodeks etyczny, zasady postępowania
  pt: código de conduta, código de ética, código deontológico
  ro: cod de conduită, cod de etică, cod deontologic
  sk: kódex správania, etický kódex, pravidlá správania
  sl: kodeks ravnanja, etični kodeks, pravila vedenja
  sv: uppförandekod, etisk kod
  see: compliance, GDPR, EU Cloud Code of Conduct
  see en: CISPE
  see es: deontología
  see fr: charte, déontologie
  see it: deontologia
  see pt: deontologia
  see ro: deontologie

EU Cloud Code of Conduct:
  bg: EU Cloud Code of Conduct
  cs: EU Cloud Code of Conduct
  da: EU Cloud Code of Conduct
  de: EU Cloud Code of Conduct
  el: EU Cloud Code of Conduct
  en: EU Cloud Code of Conduct
  es: EU Cloud Code of Conduct
  et: EU Cloud Code of Conduct
  fi: EU Cloud Code of Conduct
  fr: EU Cloud Code of Conduct
  ga: EU Cloud Code of Conduct
  hr: EU Cloud Code of Conduct
  hu: EU Cloud Code of Conduct
  it: EU Cloud Code of Conduct
  lt: EU Cloud Code of Conduct
  lv: EU Cloud Code of Conduct
  mt: EU Cloud Code of Conduct
  nl: EU Cloud Code of Conduct
  pl: EU Cloud Code of Conduct
  pt: EU Cloud Code of Conduct
  ro: EU Cloud Code of Conduct
  sk: EU Cloud Code of Conduct
  sl: EU Cloud Code of Conduct
  sv: EU Cloud Code of Conduct
  see: code of conduct, GDPR, data protection certification
  broader: code of conduct

guideline:
  bg: насоки, ръководство, указания, препоръки
  cs: pokyny, doporučení, metodika, směrnice pro
  da: retningslinjer, vejledning, guide
  de: Leitlinie, Leitfaden, Handlungsempfehlung, Richtlinien
  el: κατευθυντήριες γραμμές, οδηγός εφαρμογής, οδηγίες, κατευθυντήρια γραμμή
  en: guideline, guidelines, guidance, ?recommendations
  es: directrices, recomendaciones, pautas, guía práctica
  et: suunis, juhend, juhised, juhis, juhendid
  fi: suuntaviivat, suositus, ohjeistus, ohje
  fr: lignes directrices, guide pratique, recommandations, guide méthodologique
  ga: treoirlínte, treoir phraiticiúil, treoir, treoracha, treoirlíne, treoirleabhar
  hr: smjernice, preporuke
  hu: iránymutatás, útmutató, ajánlás, irányelvek, segédlet
  it: linee guida, raccomandazioni, vademecum, guida pratica
  lt: gairės, rekomendacijos, metodika
  lv: vadlīnijas, ieteikumi, metodika, rekomendācijas
  mt: linji gwida, gwida
  nl: richtsnoer, richtlijnen, handreiking, leidraad
  pl: wytyczne, zalecenia, poradnik
  pt: orientações, linhas de orientação, diretrizes, ?guia, recomendações, guia prático
  ro: ghid practic, orientări, ?recomandări, îndrumar, ghiduri
  sk: usmernenie, usmernenia, odporúčania, metodika, pokyny
  sl: smernice, priporočila
  sv: riktlinjer, vägledning, rekommendationer, handledning
  see: standard, compliance, best practice, checklist
  see cs: příručka, příruček
  see da: gode råd
  see de: Ratgeber, Merkblatt
  see en: how-to, handbook
  see es: manual de buenas prácticas
  see fi: käsikirja
  see hu: kalauz
  see lv: rokasgrāmata, ceļvedis
  see mt: istruzzjonijiet
  see sk: príručka
  see sl: priročnik
  see sv: guide

best practice:
  bg: добра практика, добри практики
  cs: osvědčené postupy
  da: god praksis, best practice
  de: Best Practice
  el: βέλτιστη πρακτική, καλές πρακτικές
  en: best practice
  es: buenas prácticas
  et: parim tava, hea tava
  fi: hyvä käytäntö
  fr: bonnes pratiques
  ga: dea-chleachtas
  hr: dobra praksa
  hu: bevált gyakorlat
  it: buone pratiche
  lt: geroji patirtis
  lv: labā prakse
  mt: prattika tajba
  nl: goede praktijk, best practice
  pl: dobre praktyki
  pt: boas práticas
  ro: bune practici
  sk: osvedčené postupy
  sl: dobra praksa
  sv: god praxis, best practice
  see: guideline

service level agreement:
  bg: споразумение за ниво на обслужване, SLA, гарантирано ниво
  cs: dohoda o úrovni služeb, SLA, garance dostupnosti
  da: serviceniveauaftale, SLA, SLA-aftale, garanteret oppetid
  de: Dienstgütevereinbarung, Service-Level-Agreement, Servicelevel, SLA, SLAs, garantierte Verfügbarkeit
  el: συμφωνία επιπέδου υπηρεσιών, SLA, επίπεδο υπηρεσιών
  en: service level agreement, SLA, service level, SLAs, guaranteed uptime, uptime guarantee
  es: acuerdo de nivel de servicio, ANS, SLA, nivel de servicio, garantía de disponibilidad
  et: teenustaseme leping, teenustasemelepe, SLA
  fi: palvelutasosopimus, palvelutaso, SLA, SLA-sopimus, palvelutasosopimuksen, SLA-sopimuksen
  fr: accord de niveau de service, niveau de service, contrat de niveau de service, SLA, engagement de service, garantie de disponibilité
  ga: comhaontú leibhéal seirbhíse, SLA
  hr: ugovor o razini usluge, sporazum o razini usluga, SLA, razina usluge
  hu: szolgáltatási szint megállapodás, szolgáltatásiszint-megállapodás, SLA, SLA-szerződés, garantált rendelkezésre állás
  it: accordo sul livello di servizio, livello di servizio, SLA, garanzia di disponibilità
  lt: paslaugų lygio susitarimas, paslaugos lygio sutartis, SLA
  lv: pakalpojuma līmeņa vienošanās, pakalpojumu līmeņa līgums, SLA
  mt: ftehim dwar il-livell tas-servizz, SLA
  nl: dienstverleningsovereenkomst, serviceniveauovereenkomst, SLA, service level agreement, dienstenniveauovereenkomst
  pl: umowa o gwarantowanym poziomie świadczenia usług, umowa SLA, SLA, poziom usług, gwarancja dostępności
  pt: acordo de nível de serviço, SLA, nível de serviço, ANS, garantia de disponibilidade
  ro: acord privind nivelul serviciilor, SLA, nivel de servicii, disponibilitate garantată
  sk: dohoda o úrovni služieb, SLA, garancia dostupnosti
  sl: sporazum o ravni storitev, pogodba o ravni storitev, SLA, raven storitev
  sv: servicenivåavtal, tjänstenivåavtal, SLA, SLA-avtal, garanterad tillgänglighet
  see: availability, contract
  broader: contract
  see da: serviceaftale
  see fr: GTR

testing laboratory:
  bg: изпитвателна лаборатория
  cs: zkušební laboratoř, zkušebna, zkušeben
  da: prøvningslaboratorium, testlaboratorium, prøvningslaboratorier, testlaboratorier
  de: Prüflabor, Prüfstelle
  el: εργαστήριο δοκιμών, εργαστήριο ελέγχου
  en: testing laboratory, test laboratory, test lab
  es: laboratorio de ensayos, laboratorio de pruebas
  et: katselabor
  fi: testauslaboratorio, testilaboratorio
  fr: laboratoire d'essais, labo d'essai
  ga: saotharlann tástála
  hr: ispitni laboratorij
  hu: vizsgálólaboratórium, vizsgálólabor, vizsgálólaboratóriumok
  it: laboratorio di prova, laboratori di prova
  lt: bandymų laboratorija
  lv: testēšanas laboratorija
  mt: laboratorju tal-ittestjar
  nl: testlaboratorium, testlab, testlaboratoria
  pl: laboratorium badawcze
  pt: laboratório de ensaios, laboratório de testes
  ro: laborator de încercări, laborator de testare
  sk: skúšobné laboratórium, skúšobňa
  sl: preskusni laboratorij
  sv: provningslaboratorium, provlaboratorium, testlabb, provningslaboratorier, provlaboratorier
  see: accreditation, conformity assessment, product testing, product test
  broader: laboratory
  see bg: протокол от изпитване
  see de: Labortest
  see el: εργαστηριακός έλεγχος
  see en: test report
  see es: laboratorio acreditado
  see fi: testaus, testauksen
  see fr: rapport d'essai
  see hu: bevizsgálás
  see nl: keuringsinstantie, keuring, keuringsdienst
  see pl: badania laboratoryjne
  see pt: laboratório acreditado
  see sv: provning

product testing:
  bg: изпитване на продукти
  cs: zkoušení výrobků
  da: produktprøvning
  de: Produktprüfung
  el: δοκιμή προϊόντων
  en: product testing
  es: ensayo de productos
  et: toodete katsetamine, toodete katsetamise
  fi: tuotetestaus, tuotetestauksen
  fr: essais de produits
  ga: tástáil táirgí
  hr: ispitivanje proizvoda
  hu: termékvizsgálat, termékvizsgálatok
  it: prove sui prodotti
  lt: gaminių bandymai
  lv: izstrādājumu testēšana
  mt: ittestjar tal-prodotti
  nl: productkeuring
  pl: badanie wyrobów
  pt: ensaio de produtos
  ro: testarea produselor
  sk: skúšanie výrobkov
  sl: preskušanje izdelkov
  sv: produktprovning
  see: testing laboratory, product test, product certification

inspection:
  bg: инспекция, проверка на място, проверка, ?контрол, инспектор
  cs: inspekce, kontrola, inspektor
  da: inspektion, tilsyn, kontrolbesøg, ?kontrol, inspicere, besigtigelse, eftersyn
  de: Inspektion, Kontrolle, Begehung, prüfen, Überprüfung
  el: επιθεώρηση, επιθεωρητής, επιτόπιος έλεγχος
  en: inspection, inspector
  es: inspección, inspector, inspecciones
  et: inspekteerimine, kontrollkäik, järelevalvekontroll, inspekteerija, kontrollimine, inspektor, inspekteerimise
  fi: tarkastus, tarkastaja, tarkastaa, tarkastukset, tarkistus
  fr: inspection, inspecteur, contrôle réglementaire, visite de contrôle
  ga: cigireacht, cigire, cigirí, cigireachtaí
  hr: inspekcija, inspektor, inspekcijski nadzor, ?nadzor, ?kontrola, ?pregled
  hu: ellenőrzés, felügyeleti ellenőrzés, helyszíni ellenőrzés, ellenőrizni, szemle, ?vizsgálat, ?vizsgálatok
  it: ispezione, ispettore, controllo ispettivo, sopralluogo
  lt: patikrinimas, inspektavimas, inspektorius, patikra, tikrinimas, inspekcija
  lv: inspekcija, pārbaude, inspektors, apsekošana, pārbaužu
  mt: spezzjoni, spettur, spezzjonijiet, spezzjonar
  nl: inspectie, inspecteur, controle, keuren, inspecteren, controleren
  pl: inspekcja, kontrola, inspektor, kontroler, ?przegląd
  pt: inspeção, inspetor, fiscalização, inspeções, vistoria, inspecionar
  ro: inspecție, inspector, control la fața locului, verificare la fața locului
  sk: inšpekcia, kontrola, inšpektor, revízia, inšpekcií, revízií
  sl: inšpekcija, inšpektor, inšpekcijski nadzor, ?nadzor, ?pregled, ?kontrola
  sv: inspektion, tillsyn, inspektör, ?kontroll, inspektera, besiktning
  see: audit, supervisory authority
  see bg: контролен орган
  see cs: kontrolní zpráva
  see de: Kontrollbericht
  see es: revisión técnica
  see fi: tarkastuskertomus, tarkastuskertomuksen
  see ga: tuarascáil chigireachta, HIQA
  see hr: inspektorat
  see nl: inspectierapport
  see sl: inšpektorat

FAIR data:
  bg: принципи FAIR, FAIR данни
  cs: principy FAIR, FAIR data
  da: FAIR-principper, FAIR-data
  de: FAIR-Prinzipien, FAIR-Daten
  el: αρχές FAIR, δεδομένα FAIR
  en: FAIR principles, FAIR data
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
  see: research data, open data, data quality, repository certification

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
  bg: сертифициране на центрове за данни
  cs: certifikace datových center
  da: certificering af datacentre
  de: Rechenzentrumszertifizierung
  el: πιστοποίηση κέντρων δεδομένων
  en: data centre certification
  es: certificación de centros de datos
  et: andmekeskuse sertifitseerimine, andmekeskuse sertifitseerimise
  fi: konesalin sertifiointi
  fr: certification des centres de données
  ga: deimhniú ionaid sonraí
  hr: certifikacija podatkovnih centara
  hu: adatközpont-tanúsítás
  it: certificazione dei data center
  lt: duomenų centrų sertifikavimas
  lv: datu centru sertifikācija
  mt: ċertifikazzjoni taċ-ċentri tad-data
  nl: datacentercertificering
  pl: certyfikacja centrów danych
  pt: certificação de centros de dados
  ro: certificarea centrelor de date
  sk: certifikácia dátových centier
  sl: certificiranje podatkovnih centrov
  sv: certifiering av datacenter
  see: data centre, certification, EN 50600, Tier III, Tier IV
  see en: Uptime Institute
  see es: Uptime Institute
  see fr: Uptime Institute
  see it: Uptime Institute
  see pt: Uptime Institute
  broader: certification

EN 50600:
  bg: EN 50600
  cs: EN 50600
  da: EN 50600
  de: EN 50600
  el: EN 50600
  en: EN 50600
  es: EN 50600
  et: EN 50600
  fi: EN 50600
  fr: EN 50600
  ga: EN 50600
  hr: EN 50600
  hu: EN 50600
  it: EN 50600
  lt: EN 50600
  lv: EN 50600
  mt: EN 50600
  nl: EN 50600
  pl: EN 50600
  pt: EN 50600
  ro: EN 50600
  sk: EN 50600
  sl: EN 50600
  sv: EN 50600
  see: data centre certification, data centre, Tier III, Tier IV
  broader: data centre certification

Tier III:
  bg: Tier III, Tier 3
  cs: Tier III, Tier 3
  da: Tier III, Tier 3
  de: Tier III, Tier 3
  el: Tier III, Tier 3
  en: Tier III, Tier 3
  es: Tier III, Tier 3
  et: Tier III, Tier 3
  fi: Tier III, Tier 3
  fr: Tier III, Tier 3
  ga: Tier III, Tier 3
  hr: Tier III, Tier 3
  hu: Tier III, Tier 3
  it: Tier III, Tier 3
  lt: Tier III, Tier 3
  lv: Tier III, Tier 3
  mt: Tier III, Tier 3
  nl: Tier III, Tier 3
  pl: Tier III, Tier 3
  pt: Tier III, Tier 3
  ro: Tier III, Tier 3
  sk: Tier III, Tier 3
  sl: Tier III, Tier 3
  sv: Tier III, Tier 3
  see: data centre certification, data centre, Tier IV, EN 50600
  broader: data centre certification

Tier IV:
  bg: Tier IV, Tier 4
  cs: Tier IV, Tier 4
  da: Tier IV, Tier 4
  de: Tier IV, Tier 4
  el: Tier IV, Tier 4
  en: Tier IV, Tier 4
  es: Tier IV, Tier 4
  et: Tier IV, Tier 4
  fi: Tier IV, Tier 4
  fr: Tier IV, Tier 4
  ga: Tier IV, Tier 4
  hr: Tier IV, Tier 4
  hu: Tier IV, Tier 4
  it: Tier IV, Tier 4
  lt: Tier IV, Tier 4
  lv: Tier IV, Tier 4
  mt: Tier IV, Tier 4
  nl: Tier IV, Tier 4
  pl: Tier IV, Tier 4
  pt: Tier IV, Tier 4
  ro: Tier IV, Tier 4
  sk: Tier IV, Tier 4
  sl: Tier IV, Tier 4
  sv: Tier IV, Tier 4
  see: data centre certification, data centre, Tier III, EN 50600
  broader: data centre certification

standardisation body:
  bg: организация за стандартизация
  cs: normalizační organizace
  da: standardiseringsorganisation
  de: Normungsorganisation
  el: οργανισμός τυποποίησης
  en: standardisation body, standards organisation
  es: organismo de normalización
  et: standardiorganisatsioon
  fi: standardointijärjestö
  fr: organisme de normalisation
  ga: comhlacht caighdeánaithe
  hr: normizacijsko tijelo
  hu: szabványügyi szervezet
  it: ente di normazione, ente normatore
  lt: standartizacijos organizacija
  lv: standartizācijas organizācija
  mt: korp ta' standardizzazzjoni
  nl: normalisatie-instituut
  pl: organizacja normalizacyjna
  pt: organismo de normalização, organismo de normas
  ro: organism de standardizare
  sk: normalizačná organizácia
  sl: organizacija za standardizacijo
  sv: standardiseringsorgan
  see: standard, ISO, standardisation
  see bg: CEN, БИС
  see cs: CEN, ÚNMZ
  see da: Dansk Standard, CEN
  see de: DIN, CEN
  see el: ΕΛΟΤ, CEN
  see en: CEN, ETSI
  see es: UNE, CEN
  see et: CEN
  see fi: SFS, CEN
  see fr: AFNOR, CEN, comité de normalisation
  see ga: CEN
  see hr: CEN, HZN
  see hu: CEN
  see it: UNI, CEN
  see lt: CEN
  see lv: CEN
  see mt: CEN
  see nl: NEN, CEN
  see pl: PKN, CEN, Polski Komitet Normalizacyjny
  see pt: CEN, IPQ, ABNT
  see ro: ASRO, CEN
  see sk: CEN, ÚNMS
  see sl: SIST, CEN
  see sv: SIS, CEN

ISO:
  bg: ISO
  cs: ISO
  da: ISO
  de: ISO
  el: ISO
  en: ISO
  es: ISO
  et: ISO
  fi: ?ISO
  fr: ISO
  ga: ISO
  hr: ISO
  hu: ISO
  it: ISO
  lt: ISO
  lv: ISO
  mt: ISO
  nl: ISO
  pl: ISO
  pt: ISO
  ro: ISO
  sk: ISO
  sl: ISO
  sv: ISO
  see: standardisation body, standard
  broader: standardisation body

cloud privacy standard:
  bg: ISO 27018
  cs: ISO 27018
  da: ISO 27018
  de: ISO 27018
  el: ISO 27018
  en: ISO 27018
  es: ISO 27018
  et: ISO 27018
  fi: ISO 27018
  fr: ISO 27018
  ga: ISO 27018
  hr: ISO 27018
  hu: ISO 27018
  it: ISO 27018
  lt: ISO 27018
  lv: ISO 27018
  mt: ISO 27018
  nl: ISO 27018
  pl: ISO 27018
  pt: ISO 27018
  ro: ISO 27018
  sk: ISO 27018
  sl: ISO 27018
  sv: ISO 27018
  see: ISO 27001, cloud security certification, data protection certification, ISO 27017
  see en: cloud privacy standard
  broader: cloud security certification

ISO 27017:
  bg: ISO 27017
  cs: ISO 27017
  da: ISO 27017
  de: ISO 27017
  el: ISO 27017
  en: ISO 27017
  es: ISO 27017
  et: ISO 27017
  fi: ISO 27017
  fr: ISO 27017
  ga: ISO 27017
  hr: ISO 27017
  hu: ISO 27017
  it: ISO 27017
  lt: ISO 27017
  lv: ISO 27017
  mt: ISO 27017
  nl: ISO 27017
  pl: ISO 27017
  pt: ISO 27017
  ro: ISO 27017
  sk: ISO 27017
  sl: ISO 27017
  sv: ISO 27017
  see: cloud privacy standard, ISO 27001, cloud security certification
  broader: cloud security certification

cybersecurity framework:
  bg: рамка за киберсигурност
  cs: rámec kybernetické bezpečnosti
  da: cybersikkerhedsramme
  de: Cybersicherheitsrahmen
  el: πλαίσιο κυβερνοασφάλειας
  en: cybersecurity framework
  es: marco de ciberseguridad
  et: küberturvalisuse raamistik
  fi: kyberturvallisuuden viitekehys
  fr: cadre de cybersécurité
  ga: creat cibearshlándála
  hr: okvir kibernetičke sigurnosti
  hu: kiberbiztonsági keretrendszer
  it: quadro di cibersicurezza
  lt: kibernetinio saugumo sistema
  lv: kiberdrošības ietvars
  mt: qafas taċ-ċibersigurtà
  nl: cyberbeveiligingskader
  pl: ramy cyberbezpieczeństwa
  pt: quadro de cibersegurança
  ro: cadru de securitate cibernetică
  sk: rámec kybernetickej bezpečnosti
  sl: okvir kibernetske varnosti
  sv: ramverk för cybersäkerhet
  see: IT baseline protection, ISO 27001, NIST
  see da: CIS18
  see de: CIS Controls
  see en: CIS controls, security controls
  see es: controles de seguridad
  see fi: Kybermittari
  see fr: mesures de sécurité
  see it: framework nazionale per la cybersecurity
  see nl: CyberFundamentals

NIST:
  bg: NIST
  cs: NIST
  da: NIST
  de: NIST
  el: NIST
  en: NIST
  es: NIST
  et: NIST
  fi: NIST
  fr: NIST
  ga: NIST
  hr: NIST
  hu: NIST
  it: NIST
  lt: NIST
  lv: NIST
  mt: NIST
  nl: NIST
  pl: NIST
  pt: NIST
  ro: NIST
  sk: NIST
  sl: NIST
  sv: NIST
  see: cybersecurity framework
  broader: cybersecurity framework

provider switching:
  bg: смяна на доставчик, смяна на доставчика на облачни услуги
  cs: změna poskytovatele, přechod k jinému poskytovateli, změnit dodavatele
  da: leverandørskift, skift af udbyder, skifte leverandør, skifte udbyder
  de: Anbieterwechsel, Cloud-Wechsel, Anbieter wechseln, ?Wechsel, Cloud wechseln
  el: αλλαγή παρόχου, μεταφορά σε πάροχο, αλλάζω πάροχο
  en: provider switching, switching provider, cloud exit, change provider, migrate provider, switch supplier, cloud switching
  es: cambiar de proveedor, cambio de compañía
  et: teenusepakkuja vahetamine, pakkuja vahetus
  fi: palveluntarjoajan vaihto, toimittajan vaihto, toimittajan vaihtaminen, vaihtaa palveluntarjoajaa
  fr: changement de fournisseur, changement de prestataire, changer d'opérateur, changer d'hébergeur
  ga: athrú soláthraí
  hr: promjena pružatelja usluga, promjena operatora, zamjena dobavljača
  hu: szolgáltatóváltás, szolgáltató váltása, szolgáltatót váltani
  it: cambio di fornitore, cambiare gestore
  lt: tiekėjo keitimas, paslaugų teikėjo keitimas, keisti tiekėją
  lv: pakalpojumu sniedzēja maiņa, mainīt operatoru, mainīt pakalpojumu sniedzēju
  mt: bidla ta' fornitur
  nl: overstappen van aanbieder, overstappen van provider, overstappen, wisselen van leverancier
  pl: zmiana dostawcy, zmienić dostawcę
  pt: mudança de fornecedor, mudar de fornecedor, mudar de operador, trocar de fornecedor
  ro: schimbarea furnizorului
  sk: zmena poskytovateľa, zmena dodávateľa
  sl: menjava ponudnika, zamenjava ponudnika
  sv: leverantörsbyte, byte av leverantör, byta leverantör, byta molntjänst
  see: vendor lock-in, data portability, Data Act, exit strategy

exit strategy:
  bg: стратегия за изход
  cs: exit plán
  da: exitstrategi, exitplan
  de: Exit-Strategie
  el: στρατηγική εξόδου
  en: exit strategy
  es: plan de salida
  et: väljumisstrateegia
  fi: exit-suunnitelma
  fr: stratégie de sortie
  ga: straitéis imeachta
  hr: izlazna strategija
  hu: kilépési stratégia
  it: strategia di uscita
  lt: pasitraukimo strategija
  lv: izejas stratēģija
  mt: strateġija ta' ħruġ
  nl: exitstrategie, exitplan
  pl: strategia wyjścia, exit plan
  pt: estratégia de saída
  ro: strategie de ieșire
  sk: stratégia ukončenia
  sl: izhodna strategija
  sv: exitstrategi, exitplan
  see: provider switching, vendor lock-in

customer review:
  bg: отзиви на клиенти, потребителски отзиви, ?оценка, отзиви, ?мнения, ревюта, ревю
  cs: recenze, hodnocení zákazníků, ?hodnocení, recenze zákazníků, ?zkušenosti, ?názory
  da: anmeldelse, kundeanmeldelse, brugeranmeldelse, ?erfaringer, ?bedømmelse
  de: Kundenbewertung, ?Bewertung, Rezension, ?Erfahrungen, Erfahrungsberichte, Kundenmeinungen
  el: κριτική πελατών, αξιολόγηση πελατών, κριτικές, αξιολογήσεις χρηστών, σχόλια πελατών
  en: customer review, ?rating, review, testimonials, customer feedback
  es: opinión de clientes, reseña, ?valoración, ?opiniones, valoraciones, comentarios de clientes
  et: kliendi arvustus, ?hinnang, arvustus, arvustused, klientide tagasiside
  fi: asiakasarvio, arvostelu, arviot, ?kokemuksia, käyttäjäarviot
  fr: avis clients, évaluation client, ?notation, commentaires clients, avis en ligne, note client, ?avis
  ga: léirmheas custaiméara, rátáil, léirmheas, léirmheasanna, tuairimí custaiméirí, rátála, léirmhis
  hr: recenzija, ocjena korisnika, iskustva korisnika, ?mišljenja, ?ocjene
  hu: vásárlói vélemény, ügyfélértékelés, vélemények, ?tapasztalatok, felhasználói vélemények, értékelések
  it: recensione, recensioni dei clienti, ?valutazione, opinioni dei clienti
  lt: klientų atsiliepimai, atsiliepimas, įvertinimai
  lv: klientu atsauksmes, atsauksme, vērtējumi
  mt: reċensjoni, valutazzjoni tal-klijenti, reviews, opinjonijiet tal-klijenti
  nl: klantbeoordeling, recensie, ?beoordeling, reviews, ?ervaringen, klantervaringen, recensies
  pl: opinia klienta, opinie klientów, recenzja, ?oceny, opinie, komentarze klientów
  pt: avaliação de clientes, opinião de clientes, crítica, ?avaliações, comentários de clientes, ?opiniões, ?opinião
  ro: recenzie, părerea clienților, evaluarea clienților, păreri, review, opinii clienți
  sk: recenzia, hodnotenie zákazníkov, ?hodnotenie, ?skúsenosti, názory zákazníkov, recenzií
  sl: mnenje strank, ocena strank, ocena uporabnikov, ?mnenja, recenzija, izkušnje strank
  sv: kundomdöme, recension, omdöme, kundbetyg, ?erfarenheter, betyg från kunder
  see: quality label, customer satisfaction, ranking
  see da: Trustpilot
  see de: Testbericht
  see el: ανατροφοδότηση
  see fi: asiakaskokemus, asiakaskokemuksen
  see lt: apžvalga, grįžtamasis ryšys
  see pl: informacja zwrotna

customer satisfaction:
  bg: удовлетвореност на клиентите, доволни клиенти
  cs: spokojenost zákazníků, spokojenost
  da: kundetilfredshed, brugertilfredshed, tilfredse kunder
  de: Kundenzufriedenheit
  el: ικανοποίηση πελατών, ικανοποιημένοι πελάτες
  en: customer satisfaction, user satisfaction, happy customers, ?satisfaction
  es: satisfacción del cliente, ?satisfacción, satisfacción de usuarios
  et: kliendirahulolu, rahulolu
  fi: asiakastyytyväisyys, tyytyväiset asiakkaat, asiakastyytyväisyyden
  fr: satisfaction client, satisfaction des usagers, satisfaction
  ga: sástacht custaiméirí
  hr: zadovoljstvo korisnika, zadovoljstvo, zadovoljstvo kupaca
  hu: ügyfél-elégedettség, elégedett ügyfelek
  it: soddisfazione del cliente, soddisfazione degli utenti, customer satisfaction
  lt: klientų pasitenkinimas
  lv: klientu apmierinātība
  mt: sodisfazzjon tal-klijenti
  nl: klanttevredenheid, tevreden klanten
  pl: satysfakcja klienta, zadowolenie klienta
  pt: satisfação do cliente, ?satisfação
  ro: satisfacția clienților, ?satisfacție, clienți mulțumiți
  sk: spokojnosť zákazníkov, spokojnosť
  sl: zadovoljstvo strank, zadovoljstvo
  sv: kundnöjdhet, nöjda kunder
  see: customer review, survey, satisfaction survey, satisfaction
  see et: kliendiküsitlused
  see sv: NKI

satisfaction survey:
  bg: проучване на удовлетвореността
  cs: průzkum spokojenosti
  da: tilfredshedsundersøgelse
  de: Zufriedenheitsumfrage
  el: έρευνα ικανοποίησης
  en: satisfaction survey
  es: encuesta de satisfacción
  et: rahulolu-uuring, kliendiküsitlus
  fi: tyytyväisyyskysely
  fr: enquête de satisfaction
  ga: suirbhé sástachta
  hr: anketa o zadovoljstvu
  hu: elégedettségi felmérés
  it: indagine di soddisfazione
  lt: pasitenkinimo apklausa, klientų apklausa
  lv: apmierinātības aptauja, klientu aptauja
  mt: stħarriġ dwar is-sodisfazzjon
  nl: tevredenheidsonderzoek
  pl: badanie satysfakcji
  pt: inquérito de satisfação, pesquisa de satisfação
  ro: sondaj de satisfacție
  sk: prieskum spokojnosti
  sl: anketa o zadovoljstvu
  sv: nöjdhetsundersökning, brukarundersökning
  see: customer satisfaction, survey
  broader: survey

ranking:
  bg: класация, ранглиста, класиране
  cs: žebříček, pořadí, žebříčku
  da: rangliste, topliste, ranking
  de: Rangliste, Ranking, Bestenliste
  el: κατάταξη, λίστα κατάταξης
  en: ranking, league table
  es: ranking, clasificaciones
  et: edetabel, pingerida, edetabelid
  fi: ranking, sijoituslista, rankinglista
  fr: classement, palmarès
  ga: rangú, rangaithe
  hr: rang-lista, rangiranje, ljestvica
  hu: rangsor, toplista, ranglista
  it: graduatoria, classifica
  lt: reitingas, topas, geriausių sąrašas
  lv: rangs, reitings, tops
  mt: klassifika
  nl: ranglijst, ranking
  pl: ranking, lista najlepszych
  pt: ranking, rankings, ?classificação
  ro: clasament
  sk: rebríček, poradie
  sl: lestvica, rangiranje
  sv: rankning, topplista, ranking
  see: customer review, provider comparison
  see bg: топ 10, най-добрите
  see cs: srovnání firem, nejlepší, hodnocení firem
  see de: Top 10
  see el: βαθμολόγηση
  see en: top 10
  see es: comparativa, top 10, comparativas
  see et: reiting
  see fi: top 10
  see fr: comparatif, top 10, comparatifs
  see hr: najbolji
  see it: top 10
  see nl: top 10
  see pt: top 10
  see ro: top 10
  see sk: najlepší
  see sl: najboljši

provider comparison:
  bg: сравнение на доставчици
  cs: srovnání poskytovatelů
  da: sammenligning af udbydere
  de: Anbietervergleich
  el: σύγκριση παρόχων
  en: provider comparison
  es: comparativa de proveedores, clasificación de proveedores
  et: pakkujate võrdlus
  fi: palveluntarjoajien vertailu
  fr: comparatif de fournisseurs
  ga: comparáid soláthraithe
  hr: usporedba pružatelja
  hu: szolgáltatók összehasonlítása
  it: confronto tra fornitori
  lt: tiekėjų palyginimas
  lv: piedāvātāju salīdzinājums
  mt: tqabbil ta' fornituri
  nl: vergelijking van aanbieders
  pl: porównanie dostawców
  pt: comparação de fornecedores
  ro: compararea furnizorilor
  sk: porovnanie poskytovateľov
  sl: primerjava ponudnikov
  sv: leverantörsjämförelse
  see: ranking, comparison, price comparison

award:
  bg: награда, отличие, отличия
  cs: ocenění, vyznamenání
  da: udmærkelse, hædersbevisning
  de: Auszeichnung, Ehrung, Awards
  el: βραβείο, διάκριση, βράβευση, διακρίσεις βραβείων
  en: award, prize
  es: premio, galardón, premios
  et: auhind, tunnustus, auhinnad, preemia, auhindu
  fi: palkinto, tunnustuspalkinto, palkinnot, tunnustuspalkinnon
  fr: récompense, prix et distinctions
  ga: gradam, duais, gradaim, duaiseanna
  hr: nagrada, priznanje
  hu: díj, kitüntetés, elismerés
  it: premio, premi, riconoscimento
  lt: apdovanojimas, premija, prizas
  lv: balva, apbalvojums, godalga
  mt: premju, unur
  nl: onderscheiding, award
  pl: nagroda, wyróżnienie
  pt: prêmio, galardão, distinção
  ro: premiu, distincție, premii
  sk: ocenenie, vyznamenanie
  sl: nagrada, priznanje
  sv: utmärkelse
  see: quality label, winner, medal
  see bg: конкурс за награда, победител, медал
  see cs: cena za inovace, vítěz soutěže, medaile
  see da: prisuddeling, prisvinder
  see de: Preisverleihung
  see en: competition prize
  see es: concurso con premio
  see fi: palkitseminen, voittaja, palkitsemisen
  see fr: trophée
  see hr: pobjednik, medalja, pobjednici
  see hu: díjazott, díjátadó
  see it: premiazione
  see nl: prijswinnaar, prijsuitreiking
  see pl: wygrana, laureaci
  see pt: vencedores
  see ro: concurs cu premii
  see sk: laureát, víťaz súťaže, medaila
  see sl: zmagovalec, medalja, zmagovalca
  see sv: pristagare, prisutdelning, vinnare

maturity model:
  bg: модел на зрялост
  cs: model zralosti
  da: modenhedsmodel
  de: Reifegradmodell, Reifegrad
  el: μοντέλο ωριμότητας
  en: maturity model, maturity assessment
  es: modelo de madurez
  et: küpsusmudel, küpsusmudeli
  fi: kypsyysmalli
  fr: modèle de maturité
  ga: samhail aibíochta
  hr: model zrelosti
  hu: érettségi modell
  it: modello di maturità
  lt: brandos modelis
  lv: brieduma modelis
  mt: mudell ta' maturità
  nl: volwassenheidsmodel, maturiteitsmodel
  pl: model dojrzałości
  pt: modelo de maturidade
  ro: model de maturitate
  sk: model zrelosti
  sl: model zrelosti
  sv: mognadsmodell, mognadsmätning
  see: audit, governance, self-assessment, checklist
  see el: ψηφιακή ωριμότητα
  see et: digiküpsus

self-assessment:
  bg: самооценка
  cs: sebehodnocení
  da: selvevaluering, selvtest
  de: Selbstbewertung, Selbsttest
  el: αυτοαξιολόγηση
  en: self-assessment
  es: autoevaluación, autodiagnóstico
  et: enesehindamine, enesehindamise
  fi: itsearviointi, itsetesti, itsearvioinnin
  fr: auto-évaluation, autodiagnostic
  ga: féinmheasúnú, féinmheasúnaithe
  hr: samoprocjena
  hu: önértékelés, önteszt, öntesztek
  it: autovalutazione
  lt: savęs vertinimas
  lv: pašnovērtējums
  mt: awtovalutazzjoni
  nl: zelfevaluatie, zelftest
  pl: samoocena
  pt: autoavaliação, autodiagnóstico
  ro: autoevaluare
  sk: sebahodnotenie
  sl: samoocena
  sv: självutvärdering, självtest
  see: maturity model, checklist

checklist:
  bg: контролен списък
  cs: kontrolní seznam, checklist
  da: tjekliste
  de: Checkliste
  el: checklist
  en: checklist
  es: lista de verificación, checklist, lista de comprobación
  et: kontrollnimekiri, checklist
  fi: tarkistuslista, tarkastuslista, checklist
  fr: liste de contrôle, checklist, check-list
  ga: seicliosta
  hr: kontrolna lista
  hu: ellenőrző lista, ellenőrzőlista, checklist
  it: lista di controllo, checklist, check list
  lt: kontrolinis sąrašas
  lv: kontrolsaraksts
  mt: lista ta' kontroll
  nl: checklist
  pl: lista kontrolna, checklista
  pt: lista de verificação, checklist, lista de controlo
  ro: listă de verificare, checklist, listă de control
  sk: kontrolný zoznam
  sl: kontrolni seznam
  sv: checklista
  see: maturity model, guideline, self-assessment

recognition of qualifications:
  bg: признаване на квалификации, признаване на диплома, легализация на диплома
  cs: uznávání kvalifikací, nostrifikace, uznání diplomu, uznání vzdělání
  da: anerkendelse af kvalifikationer, anerkendelse af eksamen
  de: Anerkennung von Abschlüssen, Anerkennung ausländischer Abschlüsse
  el: αναγνώριση προσόντων, αναγνώριση πτυχίων
  en: recognition of qualifications, diploma recognition, degree recognition, recognised qualifications
  es: reconocimiento de cualificaciones, homologación de títulos, homologar título, convalidación, equivalencia de títulos
  et: kutsekvalifikatsiooni tunnustamine, diplomi tunnustamine
  fi: ammattipätevyyden tunnustaminen
  fr: reconnaissance des qualifications, reconnaissance des diplômes, équivalence de diplôme
  ga: aitheantas cáilíochtaí, aitheantas céimeanna
  hr: priznavanje kvalifikacija, nostrifikacija, priznavanje diplome
  hu: képesítések elismerése, diploma elismertetése, honosítás
  it: riconoscimento delle qualifiche, riconoscimento dei titoli, equipollenza titoli
  lt: kvalifikacijų pripažinimas, diplomo pripažinimas
  lv: kvalifikācijas atzīšana, diploma atzīšana
  mt: rikonoxximent tal-kwalifiki
  nl: erkenning van diploma's, diplomawaardering, diploma erkennen
  pl: uznawanie kwalifikacji, nostryfikacja, uznanie dyplomu, uznanie kwalifikacji
  pt: reconhecimento de qualificações, reconhecimento de diplomas, equivalência de diplomas, reconhecimento de graus, validação de diploma
  ro: recunoașterea calificărilor, echivalare diplomă, recunoaștere diplomă, echivalare studii
  sk: uznávanie kvalifikácií, uznanie diplomu, nostrifikácia, nostrifikácií
  sl: priznavanje kvalifikacij, nostrifikacija, priznanje diplome
  sv: erkännande av kvalifikationer, validera utländsk examen
  see: profession, vocational training, skills, digital badge
  see bg: професионална квалификация
  see cs: odborná kvalifikace
  see da: faglig kvalifikation, udenlandsk uddannelse, autorisation
  see de: Berufsqualifikation, Personenzertifizierung, Anerkennung
  see el: ΔΟΑΤΑΠ
  see en: professional qualification, foreign diploma
  see es: cualificación profesional, títulos extranjeros
  see et: kutsetunnistus, kutsetunnistused
  see fi: ammattipätevyys, ammattipätevyyden
  see fr: diplôme étranger, ENIC-NARIC
  see ga: cáilíocht ghairmiúil, QQI
  see hr: stručna kvalifikacija
  see hu: szakmai képesítés, külföldi diploma
  see it: titoli esteri, CIMEA
  see lt: profesinė kvalifikacija, SKVC
  see lv: profesionālā kvalifikācija, AIC
  see mt: kwalifika professjonali, MQRIC
  see nl: beroepskwalificatie, buitenlands diploma
  see pl: kwalifikacje zawodowe
  see pt: diploma estrangeiro
  see ro: CNRED, diplomă străină
  see sk: odborná kvalifikácia
  see sl: poklicna kvalifikacija
  see sv: yrkeskvalifikation, UHR, utländsk utbildning

conformance test:
  bg: тест за съответствие
  cs: test shody
  da: overensstemmelsestest
  de: Konformitätstest
  el: δοκιμή συμμόρφωσης
  en: conformance test, conformity test
  es: prueba de conformidad
  et: vastavustest, vastavustesti
  fi: vaatimustenmukaisuustesti
  fr: test de conformité
  ga: tástáil comhréireachta
  hr: ispitivanje sukladnosti
  hu: megfelelőségi teszt
  it: test di conformità
  lt: atitikties testas
  lv: atbilstības tests
  mt: test ta' konformità
  nl: conformiteitstest
  pl: test zgodności
  pt: teste de conformidade
  ro: test de conformitate
  sk: test zhody
  sl: preskus skladnosti
  sv: konformitetstest
  see: interoperability, conformity assessment, validation
  see lt: patvirtinimo priemonė
  broader: conformity assessment

validation:
  bg: валидатор, валидиране
  cs: validátor, validace
  da: validator, validering
  de: Validator, Validierung
  el: επικύρωση, εργαλείο επικύρωσης
  en: validator, validation
  es: validador, validación
  et: valideerimine, validaator, valideerimise
  fi: validointi, validaattori, validoinnin
  fr: validateur, validation
  ga: bailíochtú, bailíochtóir, bailíochtaithe, bailíochtóirí, bailíochtóra
  hr: validacija, validator
  hu: validálás, validátor
  it: validatore, validazione
  lt: validavimas
  lv: validēšana, validators
  mt: validazzjoni, validatur
  nl: validatie, validator
  pl: walidacja, walidator
  pt: validação, validador, validações
  ro: validare, validator
  sk: validácia, validátor, validácií
  sl: validacija, validator
  sv: validering, valideringsverktyg
  see: conformance test, data validation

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
  broader: conformity assessment

green building certification:
  bg: сертифициране на сгради
  cs: certifikace budov
  da: bygningscertificering
  de: Gebäudezertifizierung
  el: πιστοποίηση κτιρίων
  en: green building certification
  es: certificación de edificios
  et: hoone sertifitseerimine, rohemärgis hoonele
  fi: rakennuksen ympäristösertifiointi
  fr: certification des bâtiments
  ga: deimhniú foirgneamh glas
  hr: certifikacija zgrada
  hu: épületminősítés
  it: certificazione degli edifici
  lt: pastatų tvarumo sertifikavimas
  lv: ēku ilgtspējas sertifikācija
  mt: ċertifikazzjoni tal-bini
  nl: gebouwcertificering
  pl: certyfikacja budynków
  pt: certificação de edifícios
  ro: certificarea clădirilor
  sk: certifikácia budov
  sl: certificiranje stavb
  sv: miljöcertifierad byggnad
  see: sustainable building, eco-label, LEED, BREEAM, construction
  see de: DGNB
  see fr: HQE, bâtiment HQE
  see it: Casaclima
  see sv: Miljöbyggnad
  broader: certification

sustainable building:
  bg: зелена сграда
  cs: zelená budova
  da: bæredygtigt byggeri
  de: nachhaltiges Bauen
  el: πράσινο κτίριο
  en: sustainable building, green building
  es: edificio sostenible, edificios verdes, construcción sostenible
  et: säästev ehitus
  fi: kestävä rakentaminen
  fr: bâtiment durable
  ga: foirgneamh inbhuanaithe
  hr: zelena gradnja, održiva gradnja
  hu: zöld épület
  it: edilizia sostenibile, bioedilizia
  lt: tvarus pastatas
  lv: zaļā ēka
  mt: bini sostenibbli
  nl: duurzaam bouwen
  pl: zielone budownictwo
  pt: construção sustentável, edifícios sustentáveis
  ro: clădire verde, clădiri verzi
  sk: zelená budova
  sl: trajnostna gradnja
  sv: hållbart byggande
  see: green building certification, construction, sustainability, BREEAM, LEED

LEED:
  bg: LEED
  cs: LEED
  da: LEED
  de: LEED
  el: LEED
  en: LEED
  es: LEED
  et: LEED
  fi: LEED
  fr: LEED
  ga: LEED
  hr: LEED
  hu: LEED
  it: LEED
  lt: LEED
  lv: LEED
  mt: LEED
  nl: LEED
  pl: LEED
  pt: LEED
  ro: LEED
  sk: LEED
  sl: LEED
  sv: LEED
  see: green building certification, BREEAM, sustainable building
  broader: green building certification

BREEAM:
  bg: BREEAM
  cs: BREEAM
  da: BREEAM
  de: BREEAM
  el: BREEAM
  en: BREEAM
  es: BREEAM
  et: BREEAM
  fi: BREEAM
  fr: BREEAM
  ga: BREEAM
  hr: BREEAM
  hu: BREEAM
  it: BREEAM
  lt: BREEAM
  lv: BREEAM
  mt: BREEAM
  nl: BREEAM
  pl: BREEAM
  pt: BREEAM
  ro: BREEAM
  sk: BREEAM
  sl: BREEAM
  sv: BREEAM
  see: green building certification, LEED, sustainable building
  broader: green building certification

corporate social responsibility:
  bg: корпоративна социална отговорност, КСО, социална отговорност
  cs: společenská odpovědnost firem, CSR, společenská odpovědnost
  da: samfundsansvar, virksomheders samfundsansvar, CSR
  de: gesellschaftliche Verantwortung, Unternehmensverantwortung, CSR, soziale Verantwortung
  el: εταιρική κοινωνική ευθύνη, ΕΚΕ, κοινωνική ευθύνη
  en: corporate social responsibility, CSR, social responsibility, corporate citizenship
  es: responsabilidad social corporativa, responsabilidad social, RSC, RSE, responsabilidad corporativa
  et: ettevõtte ühiskondlik vastutus, vastutustundlik ettevõtlus
  fi: yritysvastuu, yhteiskuntavastuu
  fr: responsabilité sociétale des entreprises, responsabilité sociale, RSE, politique RSE, entreprise responsable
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
  see el: ESG
  see en: sustainable company
  see et: vastutustundlikkus
  see fr: mécénat d'entreprise

IT service management:
  bg: управление на ИТ услуги, ITSM
  cs: řízení IT služeb, ITSM
  da: it-servicestyring, ITSM
  de: IT-Servicemanagement, ITSM
  el: διαχείριση υπηρεσιών πληροφορικής, ITSM
  en: IT service management, ITSM
  es: gestión de servicios de TI, ITSM
  et: IT-teenuste juhtimine, ITSM
  fi: IT-palvelunhallinta, ITSM
  fr: gestion des services informatiques, ITSM
  ga: bainistíocht seirbhísí TF, ITSM
  hr: upravljanje IT uslugama, ITSM
  hu: IT-szolgáltatásmenedzsment, ITSM
  it: gestione dei servizi IT, ITSM
  lt: IT paslaugų valdymas, ITSM
  lv: IT pakalpojumu pārvaldība, ITSM
  mt: ġestjoni tas-servizzi tal-IT, ITSM
  nl: IT-servicemanagement, ITSM
  pl: zarządzanie usługami IT, ITSM
  pt: gestão de serviços de TI, ITSM
  ro: managementul serviciilor IT, ITSM
  sk: riadenie IT služieb, ITSM
  sl: upravljanje storitev IT, ITSM
  sv: IT-tjänstehantering, ITSM
  see: IT operations, service level agreement, ITIL, ISO 20000, ticket system, Jira
  see de: IT-Service
  see pl: obsługa IT

ITIL:
  bg: ITIL
  cs: ITIL
  da: ITIL
  de: ITIL
  el: ITIL
  en: ITIL
  es: ITIL
  et: ITIL
  fi: ITIL
  fr: ITIL
  ga: ITIL
  hr: ITIL
  hu: ITIL
  it: ITIL
  lt: ITIL
  lv: ITIL
  mt: ITIL
  nl: ITIL
  pl: ITIL
  pt: ITIL
  ro: ITIL
  sk: ITIL
  sl: ITIL
  sv: ITIL
  see: IT service management, ISO 20000
  broader: IT service management

ISO 20000:
  bg: ISO 20000
  cs: ISO 20000
  da: ISO 20000
  de: ISO 20000
  el: ISO 20000
  en: ISO 20000
  es: ISO 20000
  et: ISO 20000
  fi: ISO 20000
  fr: ISO 20000
  ga: ISO 20000
  hr: ISO 20000
  hu: ISO 20000
  it: ISO 20000
  lt: ISO 20000
  lv: ISO 20000
  mt: ISO 20000
  nl: ISO 20000
  pl: ISO 20000
  pt: ISO 20000
  ro: ISO 20000
  sk: ISO 20000
  sl: ISO 20000
  sv: ISO 20000
  see: IT service management, ITIL
  broader: IT service management

supplier assessment:
  bg: оценка на доставчици, квалификация на доставчици
  cs: hodnocení dodavatelů, kvalifikace dodavatelů
  da: leverandørvurdering
  de: Lieferantenbewertung
  el: αξιολόγηση προμηθευτών
  en: supplier assessment, vendor assessment, supplier evaluation
  es: evaluación de proveedores, homologación de proveedores, evaluar proveedores
  et: tarnijate hindamine, hankijate hindamine, tarnijate hindamise, hankijate hindamise
  fi: toimittajien arviointi
  fr: évaluation des fournisseurs, qualification des fournisseurs
  ga: measúnú soláthraithe
  hr: ocjena dobavljača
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
  see da: leverandørstyring
  see de: Präqualifikation, Dienstleistersteuerung, Lieferantenaudit
  see el: προεπιλογή προμηθευτών
  see en: prequalification, third-party risk, supplier audit
  see es: clasificación de contratistas, riesgo de terceros
  see fi: toimittajariski
  see fr: risque tiers, audit fournisseur
  see ga: réamhcháiliú, réamhcháilithe
  see hr: pretkvalifikacija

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
  broader: report

strategic autonomy:
  bg: стратегическа автономия
  cs: strategická autonomie
  da: strategisk autonomi
  de: strategische Autonomie
  el: στρατηγική αυτονομία
  en: strategic autonomy
  es: autonomía estratégica
  et: strateegiline autonoomia
  fi: strateginen autonomia
  fr: autonomie stratégique, indépendance stratégique
  ga: neamhspleáchas straitéiseach
  hr: strateška autonomija
  hu: stratégiai autonómia
  it: autonomia strategica
  lt: strateginis savarankiškumas
  lv: stratēģiskā autonomija
  mt: awtonomija strateġika
  nl: strategische autonomie
  pl: autonomia strategiczna
  pt: autonomia estratégica
  ro: autonomie strategică
  sk: strategická autonómia
  sl: strateška avtonomija
  sv: strategiskt oberoende
  see: digital sovereignty, European provider, technological independence
  see de: Unabhängigkeit, Autonomie
  see el: ανεξαρτησία από ΗΠΑ
  see en: independence
  see es: autonomía digital
  see fr: indépendance numérique
  see it: autonomia digitale

technological independence:
  bg: технологична независимост
  cs: technologická nezávislost
  da: teknologisk uafhængighed
  de: technologische Souveränität
  el: τεχνολογική ανεξαρτησία
  en: technological independence
  es: independencia tecnológica
  et: tehnoloogiline sõltumatus
  fi: teknologinen riippumattomuus
  fr: souveraineté technologique, indépendance technologique
  ga: ceannasacht theicneolaíoch
  hr: tehnološka neovisnost
  hu: technológiai szuverenitás
  it: sovranità tecnologica, indipendenza tecnologica
  lt: technologinė nepriklausomybė
  lv: tehnoloģiskā neatkarība
  mt: sovranità teknoloġika
  nl: technologische soevereiniteit
  pl: suwerenność technologiczna
  pt: soberania tecnológica, independência tecnológica
  ro: suveranitate tehnologică, independență tehnologică
  sk: technologická nezávislosť
  sl: tehnološka neodvisnost
  sv: teknisk suveränitet
  see: strategic autonomy, digital sovereignty
  broader: digital sovereignty

age rating:
  bg: възрастова категория, възрастово ограничение
  cs: věkové hodnocení, věkové omezení
  da: aldersmærkning, aldersgrænse
  de: Altersfreigabe
  el: ηλικιακή διαβάθμιση, σήμανση καταλληλότητας
  en: age rating, content rating
  es: clasificación por edades, edad recomendada
  et: vanusepiirang, vanusemärgis, vanusemärgised
  fi: ikäraja, ikärajamerkintä
  fr: classification par âge, limite d'âge
  ga: aoisrátáil, rátáil aoise, aoisrátála
  hr: dobna oznaka, dobno ograničenje
  hu: korhatár, korhatár-besorolás
  it: classificazione per età
  lt: amžiaus cenzas, amžiaus ribojimas
  lv: vecuma marķējums, vecuma ierobežojums
  mt: klassifikazzjoni skont l-età
  nl: leeftijdsclassificatie
  pl: kategoria wiekowa, klasyfikacja wiekowa
  pt: classificação etária, idade recomendada
  ro: clasificare pe vârste, limită de vârstă
  sk: vekové obmedzenie, veková klasifikácia
  sl: starostna omejitev, starostna oznaka, starostne omejitve
  sv: åldersmärkning, åldersgräns
  see: age verification
  see de: USK, FSK
  see el: ακατάλληλο για ανηλίκους
  see es: apto para menores
  see fr: interdit aux mineurs
  see it: vietato ai minori
  see nl: Kijkwijzer
  see pl: od 18 lat
  see pt: maiores de 18
  see ro: interzis minorilor

certificate of origin:
  bg: сертификат за произход
  cs: osvědčení o původu
  da: oprindelsescertifikat
  de: Ursprungszeugnis
  el: πιστοποιητικό καταγωγής
  en: certificate of origin, proof of origin, origin certificate
  es: certificado de origen
  et: päritolusertifikaat, päritolusertifikaadi
  fi: alkuperätodistus, alkuperätodistuksen
  fr: certificat d'origine
  ga: deimhniú tionscnaimh
  hr: potvrda o podrijetlu
  hu: származási bizonyítvány
  it: certificato di origine
  lt: kilmės sertifikatas
  lv: izcelsmes sertifikāts
  mt: ċertifikat tal-oriġini
  nl: certificaat van oorsprong
  pl: świadectwo pochodzenia
  pt: certificado de origem
  ro: certificat de origine
  sk: osvedčenie o pôvode
  sl: potrdilo o poreklu
  sv: ursprungsintyg
  see: customs, traceability, product origin, country of origin, place of birth
  see bg: произход на стоката, произведено в България
  see cs: vyrobeno v Česku
  see es: hecho en España, made in Spain, origen español
  see fr: fabriqué en France, made in France
  see hr: hrvatsko podrijetlo, izvorno hrvatsko
  see it: made in Italy, prodotto in Italia
  see pl: Made in Poland
  see pt: feito em Portugal, produto português, made in Portugal
  see ro: fabricat în România, produs în România, made in Romania
  see sk: vyrobené na Slovensku
  see sl: slovensko poreklo, narejeno v Sloveniji

product origin:
  bg: страна на произход, произход на продукта
  cs: země původu, původ výrobku
  da: oprindelsesland, produktoprindelse
  de: Ursprungsland
  el: χώρα καταγωγής
  en: country of origin, product origin
  es: país de origen, origen del producto
  et: päritoluriik, päritoluriigi
  fi: alkuperämaa, tuotteen alkuperä
  fr: pays d'origine, origine des produits
  ga: tír thionscnaimh
  hr: zemlja podrijetla, podrijetlo proizvoda
  hu: származási ország, termékeredet, termékeredetek
  it: paese di origine, origine del prodotto
  lt: kilmės šalis, produkto kilmė
  lv: izcelsmes valsts, produkta izcelsme
  mt: pajjiż tal-oriġini
  nl: land van oorsprong, herkomst producten
  pl: kraj pochodzenia, pochodzenie produktu
  pt: país de origem, origem do produto
  ro: țară de origine, originea produsului
  sk: krajina pôvodu, pôvod výrobku
  sl: država porekla, poreklo izdelka
  sv: ursprungsland, produktursprung
  see: certificate of origin, traceability, place of birth, country of origin, country of birth

internal control:
  bg: вътрешен контрол
  cs: vnitřní kontrola
  da: intern kontrol
  de: internes Kontrollsystem, IKS
  el: σύστημα εσωτερικού ελέγχου
  en: internal control, internal control system
  es: control interno
  et: sisekontroll
  fi: sisäinen valvonta
  fr: contrôle interne
  ga: rialú inmheánach
  hr: unutarnja kontrola
  hu: belső kontroll
  it: controllo interno
  lt: vidaus kontrolė
  lv: iekšējā kontrole
  mt: kontroll intern
  nl: interne controle
  pl: kontrola wewnętrzna, kontrola zarządcza
  pt: controlo interno
  ro: control intern
  sk: vnútorná kontrola
  sl: notranja kontrola
  sv: intern kontroll
  see: audit, compliance, governance, internal audit

compliance software:
  bg: софтуер за съответствие
  cs: software pro compliance
  da: compliancesoftware
  de: Compliance-Software
  el: λογισμικό συμμόρφωσης
  en: compliance software, compliance tool
  es: software de cumplimiento
  et: vastavuskontrolli tarkvara
  fi: compliance-ohjelmisto
  fr: logiciel de conformité, outil de conformité, logiciel GRC
  ga: bogearraí comhlíonta
  hr: softver za usklađenost
  hu: megfelelőségi szoftver
  it: software di conformità
  lt: atitikties programinė įranga
  lv: atbilstības programmatūra
  mt: softwer tal-konformità
  nl: compliancesoftware
  pl: oprogramowanie compliance
  pt: software de conformidade
  ro: software de conformitate
  sk: softvér pre compliance
  sl: programska oprema za skladnost
  sv: complianceverktyg
  see: compliance, risk management, compliance management, GRC
  see en: compliance monitoring
  broader: business software

compliance management:
  bg: управление на съответствието
  cs: řízení shody
  da: compliancestyring
  de: Compliance-Management
  el: διαχείριση συμμόρφωσης
  en: compliance management
  es: gestión del cumplimiento
  et: vastavushaldus
  fi: vaatimustenmukaisuuden hallinta
  fr: gestion de la conformité
  ga: bainistíocht comhlíonta
  hr: upravljanje usklađenošću
  hu: megfelelőségkezelés
  it: gestione della conformità
  lt: atitikties valdymas
  lv: atbilstības pārvaldība
  mt: ġestjoni tal-konformità
  nl: compliancebeheer
  pl: zarządzanie zgodnością
  pt: gestão da conformidade
  ro: managementul conformității
  sk: riadenie súladu
  sl: upravljanje skladnosti
  sv: efterlevnadshantering
  see: compliance software, compliance, risk management, GRC
  broader: compliance

GRC:
  bg: GRC
  cs: GRC
  da: GRC
  de: GRC
  el: GRC
  en: GRC
  es: GRC
  et: GRC
  fi: GRC
  fr: gouvernance risques conformité
  ga: GRC
  hr: GRC
  hu: GRC
  it: GRC
  lt: GRC
  lv: GRC
  mt: GRC
  nl: GRC
  pl: GRC
  pt: GRC
  ro: GRC
  sk: GRC
  sl: GRC
  sv: GRC
  see: compliance management, compliance software, risk management, governance
  broader: compliance management

fair trade:
  bg: справедлива търговия
  cs: spravedlivý obchod, fair trade
  da: fairtrade, fair handel
  de: fairer Handel, Fairtrade
  el: δίκαιο εμπόριο
  en: fair trade, fairtrade, ethical trade
  es: comercio justo, fairtrade, comercio ético
  et: õiglane kaubandus
  fi: reilu kauppa
  fr: commerce équitable
  ga: cothrom trádála
  hr: pravedna trgovina
  hu: méltányos kereskedelem
  it: commercio equo e solidale, commercio equo, equosolidale, fairtrade
  lt: sąžininga prekyba
  lv: godīga tirdzniecība
  mt: kummerċ ġust
  nl: eerlijke handel, fair trade
  pl: sprawiedliwy handel
  pt: comércio justo, fairtrade
  ro: comerț echitabil, fairtrade
  sk: spravodlivý obchod, férový obchod
  sl: pravična trgovina
  sv: rättvis handel, rättvisemärkt
  see: quality label, trade
  see fr: Max Havelaar
  see pt: comércio ético

peer review:
  bg: партньорска проверка, рецензиране
  cs: recenzní řízení, vzájemné hodnocení
  da: fagfællebedømmelse, peer review
  de: Peer-Review, Begutachtung
  el: αξιολόγηση από ομοτίμους, αξιολόγηση από ομότιμους
  en: peer review
  es: revisión por pares, evaluación por pares
  et: eelretsenseerimine, vastastikune hindamine, eelretsenseerimise
  fi: vertaisarviointi, vertaisarvioinnin
  fr: évaluation par les pairs
  ga: piar-athbhreithniú, piarmheasúnú, piar-athbhreithnithe, piarmheasúnaithe
  hr: istorazinska recenzija
  hu: szakmai lektorálás
  it: revisione tra pari
  lt: tarpusavio vertinimas
  lv: salīdzinošā izvērtēšana
  mt: evalwazzjoni bejn il-pari
  nl: peerreview, collegiale toetsing
  pl: recenzja naukowa, wzajemna ocena, recenzowanie
  pt: revisão por pares
  ro: evaluare inter pares
  sk: partnerské preskúmanie
  sl: strokovna recenzija
  sv: kollegial granskning
  see: scientific publication, quality control, expert opinion
  see cs: oponentní posudek
  see pl: recenzent, recenzenci

expert opinion:
  bg: експертно становище
  cs: odborný posudek
  da: ekspertudtalelse
  de: Gutachten
  el: γνωμοδότηση εμπειρογνώμονα
  en: expert review, expert opinion
  es: dictamen pericial
  et: eksperdihinnang
  fi: asiantuntija-arvio
  fr: expertise
  ga: tuairim shaineolach
  hr: stručno mišljenje
  hu: szakvélemény
  it: perizia
  lt: ekspertų vertinimas
  lv: ekspertu atzinums
  mt: opinjoni esperta
  nl: deskundigenoordeel
  pl: ekspertyza
  pt: parecer técnico
  ro: expertiză
  sk: odborný posudok
  sl: strokovno mnenje
  sv: sakkunnigutlåtande
  see: peer review, expert witness

evaluation:
  bg: оценяване, оценяване на политики
  cs: evaluace, vyhodnocení
  da: evaluering, evaluere
  de: Evaluation, Evaluierung, evaluieren
  el: αξιολόγηση, αξιολογώ, αποτίμηση
  en: evaluation, ?assessment, programme evaluation
  es: evaluación, evaluar, evaluación de políticas
  et: hindamine, hindamise, programmi hindamine
  fi: arviointi, arvioida, arvioinnit
  fr: évaluation, évaluation des politiques
  ga: meastóireacht, measúnú, meastóireachtaí, measúnaithe
  hr: vrednovanje, evaluacija, ocjenjivanje
  hu: értékelés, értékelni, kiértékelés
  it: valutazione delle politiche
  lt: vertinimas, vertinti
  lv: izvērtējums, novērtēšana, izvērtēšana
  mt: evalwazzjoni, valutazzjoni
  nl: evaluatie, evalueren
  pl: ewaluacja, oceniać, ocenianie
  pt: avaliação, avaliar, avaliação de políticas
  ro: evaluare, evaluări, evaluarea politicilor
  sk: evaluácia, vyhodnotenie
  sl: vrednotenje, evalvacija, ocenjevanje
  sv: utvärdering, utvärdera
  see: reporting, strategy, impact assessment
  see de: Wirksamkeit
  see fr: bilan d'évaluation
  see it: monitoraggio e valutazione
  see sv: uppföljning

impact assessment:
  bg: оценка на въздействието
  cs: hodnocení dopadů
  da: konsekvensanalyse, effektmåling
  de: Folgenabschätzung, Wirkungsanalyse
  el: εκτίμηση επιπτώσεων
  en: impact assessment
  es: evaluación de impacto
  et: mõjuhindamine, mõjuhindamise
  fi: vaikutustenarviointi, vaikutustenarvioinnin
  fr: analyse d'impact
  ga: measúnú tionchair
  hr: procjena učinka
  hu: hatásvizsgálat, hatásvizsgálatok
  it: valutazione d'impatto
  lt: poveikio vertinimas
  lv: ietekmes novērtējums
  mt: valutazzjoni tal-impatt
  nl: effectbeoordeling, impactanalyse, gevolgenonderzoek
  pl: ocena skutków
  pt: avaliação de impacto
  ro: evaluarea impactului
  sk: hodnotenie vplyvu, posudzovanie vplyvov
  sl: presoja učinkov
  sv: konsekvensbedömning, effektutvärdering
  see: evaluation, regulatory impact assessment, environmental impact assessment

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
  da: dokumentægthed, ægthedskontrol
  de: Echtheitsprüfung, Echtheit, Dokumentenprüfung
  el: γνησιότητα εγγράφου, έλεγχος γνησιότητας
  en: document authenticity, authenticity check, document verification
  es: autenticidad de documentos, verificar documento
  et: dokumendi ehtsus, ehtsuse kontroll
  fi: asiakirjan aitous, aitouden tarkistus
  fr: authenticité des documents, vérification de documents, document authentique
  ga: barántúlacht doiciméad
  hr: autentičnost dokumenta, provjera vjerodostojnosti
  hu: okmányellenőrzés, eredetiségvizsgálat, eredetiségvizsgálatok
  it: autenticità dei documenti, verifica dei documenti
  lt: dokumento autentiškumas, dokumentų tikrinimas
  lv: dokumenta autentiskums, dokumentu pārbaude, dokumentu pārbaužu
  mt: awtentiċità tad-dokumenti
  nl: echtheid van documenten, documentcontrole, echtheidscontrole
  pl: autentyczność dokumentu, weryfikacja dokumentów
  pt: autenticidade de documentos, verificação de documentos, verificar documento
  ro: autenticitatea documentelor, verificarea documentelor, verificare acte
  sk: pravosť dokumentu, overenie pravosti
  sl: pristnost dokumenta, preverjanje pristnosti listin
  sv: dokumentäkthet, äkthetskontroll, äkta dokument
  see: electronic signature, identity verification, forgery
  see da: falske dokumenter
  see de: gefälschte Dokumente
  see el: πιστό αντίγραφο
  see en: forged documents, fake documents
  see es: código seguro de verificación, CSV de autenticidad, documentos falsos, código CSV
  see fr: faux documents, document falsifié
  see hu: hamis irat
  see it: documenti falsi, autentica di documenti
  see nl: vals document
  see pt: documento falso
  see ro: documente false, acte false
  see sv: falska dokument

digital badge:
  bg: цифрова значка
  cs: digitální odznak
  da: digitalt badge
  de: digitales Abzeichen, Open Badge
  el: ψηφιακό σήμα
  en: digital badge, open badge
  es: insignia digital, open badge
  et: digitaalne õpimärk
  fi: osaamismerkki
  fr: badge numérique, open badge
  ga: suaitheantas digiteach
  hr: digitalna značka
  hu: digitális jelvény
  it: badge digitale, open badge
  lt: skaitmeninis ženklelis
  lv: digitālā nozīmīte
  mt: badge diġitali
  nl: digitale badge, edubadge
  pl: cyfrowa odznaka
  pt: crachá digital, open badge
  ro: insignă digitală
  sk: digitálny odznak
  sl: digitalna značka
  sv: digitalt märke
  see: verifiable credential, recognition of qualifications, micro-credential
  see de: digitales Zeugnis
  see en: digital diploma
  see fr: attestation de formation
  see it: attestato digitale

micro-credential:
  bg: микроквалификация
  cs: mikrocertifikát
  da: mikrokvalifikation
  de: Microcredential
  el: μικροδιαπιστευτήριο
  en: micro-credential
  es: microcredencial
  et: mikrokraad
  fi: pieni osaamiskokonaisuus
  fr: microcertification
  ga: micridhintiúr, micridhintiúir
  hr: mikrokvalifikacija
  hu: mikrotanúsítvány
  it: microcredenziale
  lt: mikrokredencialas
  lv: mikrokvalifikācija
  mt: mikrokredenzjali
  nl: microcredential
  pl: mikropoświadczenie
  pt: microcredencial, microcredenciais
  ro: microcertificare
  sk: mikroosvedčenie
  sl: mikrodokazilo
  sv: mikromeritering
  see: digital badge, skills

repository certification:
  bg: сертифицирано хранилище
  cs: certifikovaný repozitář
  da: certificeret datarepositorium
  de: zertifiziertes Repositorium
  el: πιστοποιημένο αποθετήριο
  en: repository certification, trustworthy repository
  es: repositorio certificado
  et: sertifitseeritud repositoorium
  fi: sertifioitu data-arkisto
  fr: entrepôt de données certifié
  ga: stór deimhnithe
  hr: certificirani repozitorij
  hu: minősített repozitórium
  it: archivio dati certificato
  lt: sertifikuota saugykla
  lv: sertificēts repozitorijs
  mt: repożitorju ċċertifikat
  nl: gecertificeerd datarepository
  pl: certyfikowane repozytorium
  pt: repositório certificado
  ro: depozit digital certificat
  sk: certifikovaný repozitár
  sl: certificiran repozitorij
  sv: certifierat datarepositorium
  see: data repository, FAIR data, CoreTrustSeal
  broader: certification

CoreTrustSeal:
  bg: CoreTrustSeal
  cs: CoreTrustSeal
  da: CoreTrustSeal
  de: CoreTrustSeal
  el: CoreTrustSeal
  en: CoreTrustSeal
  es: CoreTrustSeal
  et: CoreTrustSeal
  fi: CoreTrustSeal
  fr: CoreTrustSeal
  ga: CoreTrustSeal
  hr: CoreTrustSeal
  hu: CoreTrustSeal
  it: CoreTrustSeal
  lt: CoreTrustSeal
  lv: CoreTrustSeal
  mt: CoreTrustSeal
  nl: CoreTrustSeal
  pl: CoreTrustSeal
  pt: CoreTrustSeal
  ro: CoreTrustSeal
  sk: CoreTrustSeal
  sl: CoreTrustSeal
  sv: CoreTrustSeal
  see: repository certification, data repository
  broader: repository certification

interoperability framework:
  bg: рамка за оперативна съвместимост
  cs: rámec interoperability
  da: interoperabilitetsramme
  de: Interoperabilitätsrahmen
  el: πλαίσιο διαλειτουργικότητας
  en: interoperability framework
  es: marco de interoperabilidad
  et: koosvõime raamistik
  fi: yhteentoimivuuskehys, yhteentoimivuuskehyksen
  fr: cadre d'interopérabilité
  ga: creat idir-inoibritheachta
  hr: okvir za interoperabilnost
  hu: interoperabilitási keret
  it: quadro di interoperabilità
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
  see de: XÖV
  see en: EIF
  see es: Esquema Nacional de Interoperabilidad, ENI
  see fi: yhteentoimivuusalusta
  see fr: référentiel général d'interopérabilité, RGI
  see it: PDND

product test:
  bg: тест на продукти, сравнителен тест на продукти
  cs: test výrobků, spotřebitelský test
  da: forbrugertest, produkttest
  de: Warentest, Produkttest
  el: δοκιμή καταναλωτικών προϊόντων, τεστ προϊόντων, συγκριτικές δοκιμές
  en: product test, consumer test, product comparison test
  es: análisis comparativo de productos, prueba de productos
  et: tootetest, tarbijatest, tooteteest, tootetesti, tarbijatesti, tooteteesti
  fi: tuotetesti, vertailutestit, tuotetestit
  fr: test de produits, essai comparatif, essais comparatifs, banc d'essai produit
  ga: triail táirgí, tástáil tomhaltóirí
  hr: test proizvoda, usporedni test proizvoda
  hu: terméktesztelés, termékteszt, terméktesztek
  it: test comparativo, prova sui prodotti di consumo, test prodotti
  lt: produktų testas, vartotojų testas
  lv: produktu tests, patērētāju tests
  mt: test tal-prodotti
  nl: consumententest, producttest
  pl: test konsumencki, test produktów, test porównawczy produktów
  pt: teste comparativo de produtos, testes de produtos
  ro: test de produse, test comparativ de produse, teste de produse
  sk: test výrobkov, spotrebiteľský test
  sl: test izdelkov, primerjalni test izdelkov
  sv: produkttest, konsumenttest
  see: testing laboratory, consumer protection
  broader: product testing
  see cs: dTest
  see da: bedst i test, testvinder, Forbrugerrådet Tænk
  see de: Testergebnisse, Testsieger
  see en: product comparison
  see es: comparativa de productos
  see fi: tuotevertailu, testivoittaja
  see hu: tesztgyőztes, teszteredmény
  see nl: productvergelijking, testwinnaar, Consumentenbond, Test-Aankoop
  see pt: comparar produtos, Deco Proteste
  see sv: bäst i test, testvinnare, Råd och Rön

occupational safety management:
  bg: система за здраве и безопасност при работа
  cs: systém BOZP
  da: arbejdsmiljøledelse
  de: Arbeitsschutzmanagement
  el: σύστημα διαχείρισης υγείας και ασφάλειας
  en: occupational safety management
  es: gestión de la seguridad laboral
  et: töötervishoiu juhtimissüsteem
  fi: työturvallisuusjohtaminen, työturvallisuusjohtamisen
  fr: management de la santé et sécurité au travail
  ga: bainistíocht sábháilteachta ceirde
  hr: upravljanje zaštitom na radu
  hu: munkavédelmi irányítási rendszer
  it: gestione della sicurezza sul lavoro
  lt: darbuotojų saugos vadyba
  lv: darba drošības pārvaldība
  mt: ġestjoni tas-saħħa u s-sigurtà okkupazzjonali
  nl: arbomanagement
  pl: system zarządzania BHP
  pt: gestão da segurança no trabalho
  ro: managementul securității în muncă
  sk: systém riadenia BOZP
  sl: vodenje varnosti pri delu
  sv: arbetsmiljöledning
  see: occupational health, certification, ISO 45001
  see pl: BHP w firmie
  broader: occupational health

ISO 45001:
  bg: ISO 45001
  cs: ISO 45001
  da: ISO 45001
  de: ISO 45001
  el: ISO 45001
  en: ISO 45001
  es: ISO 45001
  et: ISO 45001
  fi: ISO 45001
  fr: ISO 45001
  ga: ISO 45001
  hr: ISO 45001
  hu: ISO 45001
  it: ISO 45001
  lt: ISO 45001
  lv: ISO 45001
  mt: ISO 45001
  nl: ISO 45001
  pl: ISO 45001
  pt: ISO 45001
  ro: ISO 45001
  sk: ISO 45001
  sl: ISO 45001
  sv: ISO 45001
  see: occupational safety management
  broader: occupational safety management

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
  broader: certification

good manufacturing practice:
  bg: добра производствена практика, GMP
  cs: správná výrobní praxe, SVP, GMP
  da: god fremstillingspraksis, GMP
  de: gute Herstellungspraxis, GMP
  el: ορθή παρασκευαστική πρακτική, GMP
  en: good manufacturing practice, GMP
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
  see de: GxP
  see en: GxP

International Data Spaces:
  bg: International Data Spaces, IDSA
  cs: International Data Spaces, IDSA
  da: International Data Spaces, IDSA
  de: International Data Spaces, IDSA
  el: International Data Spaces, IDSA
  en: International Data Spaces, IDSA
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
  see de: IDS-Zertifizierung
  see en: IDS certification
  broader: data space

IT security label:
  bg: етикет за киберсигурност
  cs: značka kybernetické bezpečnosti
  da: cybersikkerhedsmærke
  de: IT-Sicherheitskennzeichen, IT-Sicherheitslabel
  el: σήμα κυβερνοασφάλειας
  en: IT security label, cybersecurity label
  es: etiqueta de ciberseguridad, sello de ciberseguridad
  et: küberturvalisuse märgis, küberturvalisuse märgised
  fi: Tietoturvamerkki, kyberturvallisuusmerkki
  fr: label de cybersécurité
  ga: lipéad cibearshlándála
  hr: oznaka kibernetičke sigurnosti
  hu: kiberbiztonsági címke
  it: etichetta di cibersicurezza
  lt: kibernetinio saugumo ženklas
  lv: kiberdrošības marķējums
  mt: tikketta taċ-ċibersigurtà
  nl: cyberbeveiligingslabel, keurmerk cybersecurity
  pl: znak cyberbezpieczeństwa, etykieta cyberbezpieczeństwa
  pt: selo de cibersegurança
  ro: etichetă de securitate cibernetică
  sk: označenie kybernetickej bezpečnosti
  sl: oznaka kibernetske varnosti
  sv: cybersäkerhetsmärkning
  see: common criteria, quality label, cybersecurity
  see en: cyber trust mark
  see fr: cyberscore
  see pt: selo de maturidade digital
  broader: quality label

forest certification:
  bg: сертифициране на гори
  cs: certifikace lesů
  da: skovcertificering
  de: Waldzertifizierung
  el: πιστοποίηση δασών
  en: forest certification
  es: certificación forestal
  et: metsasertifikaat, metsade sertifitseerimine, metsasertifikaadi
  fi: metsäsertifiointi, metsäsertifioinnin
  fr: certification forestière
  ga: deimhniú foraoise
  hr: certifikacija šuma
  hu: erdőtanúsítás
  it: certificazione forestale
  lt: miškų sertifikavimas
  lv: mežu sertifikācija
  mt: ċertifikazzjoni tal-foresti
  nl: boscertificering
  pl: certyfikacja lasów
  pt: certificação florestal
  ro: certificarea pădurilor
  sk: certifikácia lesov
  sl: certificiranje gozdov
  sv: skogscertifiering
  see: forestry, eco-label, FSC, PEFC, wood
  see en: certified wood
  broader: certification

FSC:
  bg: FSC
  cs: FSC
  da: FSC
  de: FSC
  el: FSC
  en: FSC
  es: FSC
  et: FSC
  fi: FSC
  fr: FSC
  ga: FSC
  hr: FSC
  hu: FSC
  it: FSC
  lt: FSC
  lv: FSC
  mt: FSC
  nl: FSC
  pl: FSC
  pt: FSC
  ro: FSC
  sk: FSC
  sl: FSC
  sv: FSC
  see: forest certification, PEFC
  broader: forest certification

PEFC:
  bg: PEFC
  cs: PEFC
  da: PEFC
  de: PEFC
  el: PEFC
  en: PEFC
  es: PEFC
  et: PEFC
  fi: PEFC
  fr: PEFC
  ga: PEFC
  hr: PEFC
  hu: PEFC
  it: PEFC
  lt: PEFC
  lv: PEFC
  mt: PEFC
  nl: PEFC
  pl: PEFC
  pt: PEFC
  ro: PEFC
  sk: PEFC
  sl: PEFC
  sv: PEFC
  see: forest certification, FSC
  broader: forest certification

food safety certification:
  bg: сертификат за безопасност на храните
  cs: certifikace bezpečnosti potravin
  da: fødevaresikkerhedscertificering
  de: Lebensmittelzertifizierung
  el: πιστοποίηση τροφίμων
  en: food safety certification
  es: certificación de seguridad alimentaria
  et: toiduohutuse sertifikaat, toiduohutuse sertifikaadi
  fi: elintarviketurvallisuuden sertifiointi
  fr: certification alimentaire
  ga: deimhniú sábháilteachta bia
  hr: certifikat sigurnosti hrane
  hu: élelmiszer-biztonsági tanúsítás
  it: certificazione alimentare
  lt: maisto saugos sertifikavimas
  lv: pārtikas drošības sertifikācija
  mt: ċertifikazzjoni tas-sikurezza tal-ikel
  nl: voedselveiligheidscertificaat
  pl: certyfikat bezpieczeństwa żywności
  pt: certificação alimentar
  ro: certificare alimentară
  sk: certifikácia potravín
  sl: certifikat za živila
  sv: livsmedelscertifiering
  see: food safety, certification, HACCP, ISO 22000
  see da: egenkontrol
  see de: IFS
  see el: ασφάλεια τροφίμων ISO
  see fi: omavalvonta
  broader: certification

HACCP:
  bg: HACCP
  cs: HACCP
  da: HACCP
  de: HACCP
  el: HACCP
  en: HACCP
  es: APPCC, HACCP
  et: HACCP
  fi: HACCP
  fr: HACCP
  ga: HACCP
  hr: HACCP
  hu: HACCP
  it: HACCP
  lt: RVASVT, HACCP
  lv: HACCP
  mt: HACCP
  nl: HACCP
  pl: HACCP
  pt: HACCP
  ro: HACCP
  sk: HACCP
  sl: HACCP
  sv: HACCP
  see: food safety certification, food safety, ISO 22000
  broader: food safety certification

ISO 22000:
  bg: ISO 22000
  cs: ISO 22000
  da: ISO 22000
  de: ISO 22000
  el: ISO 22000
  en: ISO 22000
  es: ISO 22000
  et: ISO 22000
  fi: ISO 22000
  fr: ISO 22000
  ga: ISO 22000
  hr: ISO 22000
  hu: ISO 22000
  it: ISO 22000
  lt: ISO 22000
  lv: ISO 22000
  mt: ISO 22000
  nl: ISO 22000
  pl: ISO 22000
  pt: ISO 22000
  ro: ISO 22000
  sk: ISO 22000
  sl: ISO 22000
  sv: ISO 22000
  see: food safety certification, food safety, HACCP
  broader: food safety certification
