# Security: IT security, encryption, identity, access, attacks, defence, monitoring, emergencies.

cybersecurity:
  bg: киберсигурност, информационна сигурност, cybersecurity, IT сигурност, кибер, кибер сигурност
  cs: kybernetická bezpečnost, kyberbezpečnost, informační bezpečnost, kybernetický, cybersecurity, IT bezpečnost, kyber
  da: cybersikkerhed, it-sikkerhed, informationssikkerhed, cybersecurity, computersikkerhed
  de: Cybersicherheit, IT-Sicherheit, Informationssicherheit, Cybersecurity, Cyber-Sicherheit, IT-Security, Cyberschutz
  el: κυβερνοασφάλεια, ασφάλεια πληροφοριών, cybersecurity, ψηφιακή ασφάλεια, ασφάλεια πληροφορικής
  en: cybersecurity, cyber security, IT security, information security, cyber, infosec, computer security
  es: ciberseguridad, seguridad informática, seguridad de la información, seguridad cibernética, ciber seguridad, seguridad digital
  et: küberturvalisus, küberturve, infoturve, cybersecurity, IT-turve
  fi: kyberturvallisuus, tietoturva, tietoturvallisuus, kyberturva, cybersecurity, IT-turvallisuus, kyberturvallisuuden
  fr: cybersécurité, sécurité informatique, sécurité de l'information, cyber sécurité, cyber, SSI, sécurité des données informatiques
  ga: cibearshlándáil, slándáil faisnéise, cibearshlándála, slándáil ríomhaireachta, cybersecurity, slándáil TF
  hr: kibersigurnost, kibernetička sigurnost, informacijska sigurnost, kibernetički, cybersecurity, IT sigurnost, cyber sigurnost
  hu: kiberbiztonság, információbiztonság, informatikai biztonság, IT-biztonság, cybersecurity
  it: cibersicurezza, sicurezza informatica, cybersicurezza, sicurezza delle informazioni, cyber security, cybersecurity, sicurezza cibernetica
  lt: kibernetinis saugumas, informacijos saugumas, kibernetinė sauga, IT saugumas, kibersauga, cybersecurity
  lv: kiberdrošība, informācijas drošība, IT drošība, cybersecurity, datordrošība
  mt: ċibersigurtà, sigurtà tal-informazzjoni, cybersecurity, cyber security, sigurtà ċibernetika, sigurtà tal-IT
  nl: cyberbeveiliging, cyberveiligheid, informatiebeveiliging, IT-beveiliging, cybersecurity, cyber security, IT-security
  pl: cyberbezpieczeństwo, bezpieczeństwo informacji, bezpieczeństwo IT, cybersecurity, cyberochrona, zabezpieczenie IT, bezpieczeństwo w sieci
  pt: cibersegurança, segurança informática, segurança da informação, segurança digital, ciber segurança, cybersecurity, segurança cibernética
  ro: securitate cibernetică, securitate informatică, securitatea informațiilor, cybersecurity, cyber security, securitate IT, cibernetic
  sk: kybernetická bezpečnosť, informačná bezpečnosť, kybernetický, cybersecurity, IT bezpečnosť, kyberbezpečnosť
  sl: kibernetska varnost, informacijska varnost, kibernetski, cybersecurity, IT varnost, kibervarnost
  sv: cybersäkerhet, it-säkerhet, informationssäkerhet, cybersecurity, cyberskydd, datorsäkerhet
  see: data security, network security, cyberattack, security
  see et: küberkaitse teenus, küberkaitse ettevõttele

security:
  bg: сигурност
  cs: bezpečnost, bezpečný
  da: sikkerhed, ?sikker
  de: Sicherheit, sicher
  el: ?ασφάλεια
  en: security, secure
  es: seguridad
  et: turvalisus
  fi: turvallisuus, turvallinen
  fr: sécurité, sécurisé
  ga: slándáil
  hr: sigurnost
  hu: biztonság, biztonságos
  it: sicurezza, sicuro
  lt: saugumas
  lv: drošība
  mt: sigurtà
  nl: veilig, veiligheid
  pl: bezpieczeństwo, bezpieczny
  pt: segurança
  ro: securitate, securizat
  sk: bezpečnosť
  sl: varnost
  sv: säkerhet, säker
  see: cybersecurity, data security, public safety

data security:
  bg: сигурност на данните, защита на информацията, защита на файлове, защитени данни
  cs: zabezpečení dat, bezpečnost dat, ochrana souborů, zabezpečit data
  da: datasikkerhed, sikre data
  de: Datensicherheit, sichere Daten, Daten schützen
  el: ασφάλεια δεδομένων
  en: data security, keep data safe, secure data, data safety, protect files
  es: seguridad de los datos, seguridad de datos, datos seguros
  et: andmeturve, andmete turvalisus, andmeturbe
  fi: datan turvallisuus, tietojen suojaaminen, suojata data
  fr: sécurité des données, sécuriser les données, données sécurisées
  ga: slándáil sonraí
  hr: sigurnost podataka, zaštita datoteka, sigurni podaci
  hu: adatbiztonság, adatok védelme, adatokat védeni
  it: sicurezza dei dati, dati sicuri, proteggere i dati
  lt: duomenų saugumas, duomenų sauga
  lv: datu drošība
  mt: sigurtà tad-data
  nl: gegevensbeveiliging, databeveiliging, data beveiligen, veilige data
  pl: bezpieczeństwo danych, bezpieczne dane, zabezpieczenie danych, ochrona plików
  pt: segurança dos dados, segurança de dados, dados seguros
  ro: securitatea datelor, date sigure, protejarea datelor
  sk: bezpečnosť údajov, zabezpečenie údajov, ochrana súborov, bezpečnosť dát
  sl: varnost podatkov, zaščita podatkov, varni podatki
  sv: datasäkerhet, skydda data, säkra data
  see: cybersecurity, data protection, encryption
  broader: cybersecurity

encryption:
  bg: криптиране, шифроване, шифър, криптирам, шифровам
  cs: šifrování, šifrovaný, šifrovat, šifra, zašifrovat
  da: kryptering, krypteret, krypterede data, krypteringsprogram
  de: Verschlüsselung, verschlüsselt, verschlüsseln, Verschlüsselungssoftware
  el: κρυπτογράφηση, κρυπτογραφημένος
  en: encryption, encrypted, ?cipher
  es: cifrado, encriptación, encriptar
  et: krüpteerimine, krüptimine, krüpteerima, krüpteeritud, krüpteerimise, krüptimise
  fi: salaus, salattu, salata, salakirjoitus, kryptaus, salausohjelma
  fr: chiffrement, cryptage, chiffré, crypter
  ga: criptiú, criptithe
  hr: enkripcija, šifriranje, šifrirati, enkriptirati, šifra, kriptiranje
  hu: titkosítás, titkosított, titkosítani, titkosító, titkosító program
  it: cifratura, cifrato, crittografia dati, criptare, criptato, ?crittografia
  lt: šifravimas, užšifruoti, šifruotas
  lv: šifrēšana, šifrēt
  mt: kriptaġġ, encryption, kriptat
  nl: versleuteling, encryptie, versleuteld, encrypten
  pl: szyfrowanie, szyfrowany, szyfrować, zaszyfrować, szyfr
  pt: cifragem, encriptação, criptografado, encriptar, cifrar, ?criptografia
  ro: criptare, criptat, criptare date, cifrare
  sk: šifrovanie, šifrovaný, šifrovať, šifra, zašifrovať
  sl: šifriranje, šifrirati, enkripcija, šifra, kriptiranje, šifriran
  sv: kryptering, krypterad, krypteringsprogram
  see: data security, key management, end-to-end encryption, cryptography
  broader: cryptography

cryptography:
  bg: криптография, криптографски
  cs: kryptografie, kryptografický
  da: kryptografi
  de: Kryptographie, Kryptografie
  el: κρυπτογραφία
  en: cryptography
  es: criptografía, criptográfico
  et: krüptograafia
  fi: kryptografia
  fr: cryptographie
  ga: cripteagrafaíocht, cripteagrafaíochta
  hr: kriptografija
  hu: kriptográfia, kriptográfiai
  it: ?crittografia
  lt: kriptografija
  lv: kriptogrāfija
  mt: kriptografija
  nl: cryptografie
  pl: kryptografia, kryptograficzny
  pt: ?criptografia
  ro: criptografie
  sk: kryptografia, kryptografický
  sl: kriptografija
  sv: kryptografi
  see: encryption, post-quantum cryptography

end-to-end encryption:
  bg: криптиране от край до край, E2EE
  cs: koncové šifrování, šifrování mezi koncovými body, E2EE
  da: end-to-end-kryptering
  de: Ende-zu-Ende-Verschlüsselung
  el: διατερματική κρυπτογράφηση
  en: end-to-end encryption, E2EE
  es: cifrado de extremo a extremo
  et: otspunktkrüpteerimine, läbivkrüpteerimine, otspunktkrüpteerimise, läbivkrüpteerimise
  fi: päästä päähän -salaus
  fr: chiffrement de bout en bout
  ga: criptiú ó cheann ceann, criptiú ceann go ceann
  hr: šifriranje s kraja na kraj, E2EE
  hu: végpontok közötti titkosítás
  it: crittografia end-to-end, cifratura da punto a punto
  lt: ištisinis šifravimas
  lv: pilnīga šifrēšana, šifrēšana no gala līdz galam
  mt: kriptaġġ minn tarf sa tarf
  nl: eind-tot-eindversleuteling, end-to-end-encryptie, end-to-end versleuteld
  pl: szyfrowanie end-to-end, szyfrowanie od końca do końca, E2EE
  pt: encriptação de ponta a ponta, criptografia de ponta a ponta
  ro: criptare de la un capăt la altul, criptare end-to-end
  sk: šifrovanie medzi koncovými bodmi, end-to-end šifrovanie, E2EE
  sl: šifriranje od konca do konca, E2EE
  sv: totalsträckskryptering, end-to-end-kryptering, end-to-end krypterad
  see: encryption, secure messaging
  see bg: end-to-end
  see cs: end-to-end
  see en: zero-knowledge encryption
  see hr: end-to-end
  see sk: end-to-end
  see sl: end-to-end
  broader: encryption

key management:
  bg: управление на ключове
  cs: správa klíčů, správa šifrovacích klíčů, KMS
  da: nøglehåndtering, nøglestyring, KMS
  de: Schlüsselverwaltung, Schlüsselmanagement, KMS, Schlüssel verwalten
  el: διαχείριση κλειδιών
  en: key management, KMS
  es: gestión de claves
  et: võtmehaldus
  fi: avaintenhallinta, avainten hallinta, KMS
  fr: gestion des clés
  ga: bainistíocht eochracha
  hr: upravljanje ključevima, KMS
  hu: kulcskezelés, kulcsok kezelése, KMS
  it: gestione delle chiavi
  lt: raktų valdymas
  lv: atslēgu pārvaldība
  mt: ġestjoni taċ-ċwievet
  nl: sleutelbeheer, sleutels beheren, KMS
  pl: zarządzanie kluczami, KMS
  pt: gestão de chaves, gerenciamento de chaves
  ro: gestionarea cheilor
  sk: správa kľúčov, KMS
  sl: upravljanje ključev, KMS
  sv: nyckelhantering, hantera nycklar, KMS
  see: encryption, hardware security module, encryption key, secrets management, customer-managed keys
  see da: Vault
  see de: Vault
  see fi: Vault
  see hu: Vault
  see nl: Vault
  see sv: Vault

encryption key:
  bg: ключ за криптиране
  cs: šifrovací klíč
  da: krypteringsnøgle
  de: kryptografischer Schlüssel
  el: κλειδί κρυπτογράφησης
  en: encryption key
  es: clave de cifrado
  et: krüptovõti, krüptovõtme
  fi: salausavain, salausavaimen
  fr: clé de chiffrement
  ga: eochair chriptiúcháin
  hr: ključ za šifriranje
  hu: titkosítási kulcs
  it: chiave di cifratura
  lt: šifravimo raktas
  lv: šifrēšanas atslēga
  mt: ċavetta tal-kriptaġġ
  nl: encryptiesleutel
  pl: klucz szyfrowania, klucze szyfrujące
  pt: chave de encriptação
  ro: cheie de criptare
  sk: šifrovací kľúč
  sl: šifrirni ključ
  sv: krypteringsnyckel, krypteringsnycklar
  see: key management, encryption, secrets management

secrets management:
  bg: управление на тайни
  cs: správa tajemství
  da: secrets management
  de: Geheimnisverwaltung, Secrets Management
  el: διαχείριση μυστικών
  en: secrets management
  es: gestión de secretos
  et: saladuste haldus
  fi: salaisuuksien hallinta
  fr: gestion des secrets
  ga: bainistíocht rún
  hr: upravljanje tajnama
  hu: titokkezelés
  it: gestione dei segreti
  lt: paslapčių valdymas
  lv: noslēpumu pārvaldība
  mt: secrets management
  nl: secrets management
  pl: zarządzanie sekretami
  pt: gestão de segredos
  ro: gestionarea secretelor
  sk: správa tajomstiev
  sl: upravljanje skrivnosti
  sv: hantering av hemligheter
  see: key management, password manager, encryption key

hardware security module:
  bg: хардуерен модул за сигурност, HSM
  cs: hardwarový bezpečnostní modul, HSM
  da: hardwaresikkerhedsmodul, HSM
  de: Hardware-Sicherheitsmodul, HSM
  el: μονάδα ασφάλειας υλικού, HSM
  en: hardware security module, HSM
  es: módulo de seguridad de hardware, HSM
  et: riistvaraline turvamoodul, HSM
  fi: laitteistoturvamoduuli, HSM
  fr: module matériel de sécurité, HSM, boîte noire transactionnelle
  ga: modúl slándála crua-earraí, HSM
  hr: hardverski sigurnosni modul, HSM
  hu: hardveres biztonsági modul, HSM
  it: modulo di sicurezza hardware, HSM
  lt: aparatinis saugumo modulis, HSM
  lv: aparatūras drošības modulis, HSM
  mt: modulu tas-sigurtà tal-ħardwer, HSM
  nl: hardwarebeveiligingsmodule, HSM
  pl: sprzętowy moduł bezpieczeństwa, HSM
  pt: módulo de segurança de hardware, HSM
  ro: modul hardware de securitate, HSM
  sk: hardvérový bezpečnostný modul, HSM
  sl: strojni varnostni modul, HSM
  sv: hårdvarusäkerhetsmodul, HSM
  see: key management, encryption, trusted platform module, secure boot

trusted platform module:
  bg: TPM, Trusted Platform Module
  cs: TPM, Trusted Platform Module
  da: TPM, Trusted Platform Module
  de: TPM, Trusted Platform Module
  el: TPM, Trusted Platform Module
  en: TPM, Trusted Platform Module
  es: TPM, Trusted Platform Module
  et: TPM, Trusted Platform Module
  fi: TPM, Trusted Platform Module
  fr: TPM, Trusted Platform Module
  ga: TPM, Trusted Platform Module
  hr: TPM, Trusted Platform Module
  hu: TPM, Trusted Platform Module
  it: TPM, Trusted Platform Module
  lt: TPM, Trusted Platform Module
  lv: TPM, Trusted Platform Module
  mt: TPM, Trusted Platform Module
  nl: TPM, Trusted Platform Module
  pl: TPM, Trusted Platform Module
  pt: TPM, Trusted Platform Module
  ro: TPM, Trusted Platform Module
  sk: TPM, Trusted Platform Module
  sl: TPM, Trusted Platform Module
  sv: TPM, Trusted Platform Module
  see: hardware security module, secure boot

post-quantum cryptography:
  bg: постквантова криптография
  cs: postkvantová kryptografie
  da: postkvantekryptografi, kvantesikker kryptering
  de: Post-Quanten-Kryptographie, quantensichere Verschlüsselung
  el: μετακβαντική κρυπτογραφία
  en: post-quantum cryptography, quantum-safe encryption
  es: criptografía poscuántica
  et: kvantkindel krüptograafia, postkvantkrüptograafia
  fi: kvanttiturvallinen salaus
  fr: cryptographie post-quantique
  ga: cripteagrafaíocht iarchandamach
  hr: postkvantna kriptografija
  hu: posztkvantum-kriptográfia, posztkvantum-kriptográfiai
  it: crittografia post-quantistica
  lt: postkvantinė kriptografija
  lv: postkvantu kriptogrāfija
  mt: kriptografija postkwantistika
  nl: postkwantumcryptografie, kwantumveilige versleuteling
  pl: kryptografia postkwantowa
  pt: criptografia pós-quântica
  ro: criptografie postcuantică
  sk: postkvantová kryptografia
  sl: postkvantna kriptografija
  sv: postkvantkryptografi, kvantsäker kryptering
  see: encryption, quantum communication, quantum key distribution
  broader: cryptography

electronic signature:
  bg: електронен подпис, цифров подпис, ?подпис, е-подпис, ?подписвам
  cs: elektronický podpis, digitální podpis, ?podpis, ?podepsat, e-podpis, elektronicky podepsat
  da: elektronisk signatur, digital signatur, elektronisk underskrift, ?underskrift, ?underskrive, digital underskrift, skrive under
  de: elektronische Signatur, digitale Signatur, ?Unterschrift, digital unterschreiben, E-Signatur, ?unterschreiben
  el: ηλεκτρονική υπογραφή, ψηφιακή υπογραφή, υπογραφή εγγράφων
  en: electronic signature, digital signature, e-signature, ?signature, sign documents, sign online
  es: firma electrónica, firma digital, ?firma, firmar documentos, firma online
  et: digiallkiri, e-allkiri, elektrooniline allkiri, digiallkirjastamine, ?allkirjastamine, digiallkirjad
  fi: sähköinen allekirjoitus, digitaalinen allekirjoitus, ?allekirjoitus, ?allekirjoittaa, sähköallekirjoitus, e-allekirjoitus, ?allekirjoituksen
  fr: signature électronique, signature numérique, ?signature, signer en ligne, e-signature, signer un document
  ga: síniú leictreonach, síniú digiteach, ríomhshíniú, ríomhshínithe, sínigh doiciméad
  hr: elektronički potpis, digitalni potpis, ?potpis, ?potpisati, e-potpis, digitalno potpisivanje
  hu: elektronikus aláírás, digitális aláírás, ?aláírás, ?aláírni, e-aláírás, digitálisan aláírni
  it: firma elettronica, firma digitale, ?firma, firmare online, firma remota, firmare documenti
  lt: elektroninis parašas, e. parašas, skaitmeninis parašas, el. parašas, pasirašyti elektroniniu būdu
  lv: elektroniskais paraksts, e-paraksts, digitālais paraksts, eParaksts, parakstīt elektroniski
  mt: firma elettronika, firma diġitali, iffirma dokumenti, e-signature
  nl: elektronische handtekening, digitale handtekening, ?handtekening, digitaal ondertekenen, ?ondertekenen, e-signature
  pl: podpis elektroniczny, podpis cyfrowy, ?podpis, e-podpis, podpisać dokument online, ?podpisywanie
  pt: assinatura eletrónica, assinatura digital, assinatura eletrônica, assinar documento, assinar online, assinar digitalmente, ?assinatura
  ro: semnătură electronică, semnătură digitală, ?semnătură, semnez electronic, semnare documente
  sk: elektronický podpis, digitálny podpis, ?podpis, ?podpísať, e-podpis
  sl: elektronski podpis, e-podpis, digitalni podpis, ?podpis, ?podpisati, digitalno podpisovanje, podpis dokumenta
  sv: elektronisk underskrift, elektronisk signatur, e-underskrift, digital signatur, ?signera, ?underskrift, e-signering
  see: trust service, digital certificate, electronic seal, qualified electronic signature
  see es: AutoFirma, portafirmas
  see et: DigiDoc
  see fr: parapheur électronique
  see hu: e-szignó
  broader: trust service

qualified electronic signature:
  bg: КЕП, квалифициран подпис
  cs: kvalifikovaný podpis
  da: kvalificeret elektronisk signatur
  de: QES, qualifizierte elektronische Signatur
  el: εγκεκριμένη υπογραφή
  en: qualified signature, qualified electronic signature
  es: firma electrónica cualificada
  et: kvalifitseeritud e-allkiri
  fi: hyväksytty sähköinen allekirjoitus
  fr: signature électronique qualifiée
  ga: ríomhshíniú cáilithe
  hr: kvalificirani potpis
  hu: minősített elektronikus aláírás
  it: firma elettronica qualificata
  lt: kvalifikuotas elektroninis parašas
  lv: kvalificēts elektroniskais paraksts
  mt: firma elettronika kwalifikata
  nl: gekwalificeerde elektronische handtekening
  pl: podpis kwalifikowany
  pt: assinatura eletrónica qualificada
  ro: semnătură calificată
  sk: KEP, kvalifikovaný podpis
  sl: kvalificirani elektronski podpis
  sv: kvalificerad elektronisk underskrift
  see: electronic signature, eIDAS, trust service
  broader: electronic signature

electronic seal:
  bg: електронен печат, е-печат
  cs: elektronická pečeť, pečeť elektronická, e-pečeť
  da: elektronisk segl
  de: elektronisches Siegel, E-Siegel
  el: ηλεκτρονική σφραγίδα
  en: electronic seal, e-seal
  es: sello electrónico
  et: e-tempel, digitempel, e-pitser
  fi: sähköinen leima
  fr: cachet électronique, cachet serveur, tampon électronique
  ga: séala leictreonach
  hr: elektronički pečat, e-pečat
  hu: elektronikus bélyegző
  it: sigillo elettronico
  lt: elektroninis spaudas, e. spaudas
  lv: elektroniskais zīmogs, e-zīmogs
  mt: siġill elettroniku
  nl: elektronisch zegel
  pl: pieczęć elektroniczna, e-pieczęć
  pt: selo eletrónico
  ro: sigiliu electronic
  sk: elektronická pečať, e-pečať
  sl: elektronski žig, e-žig
  sv: elektronisk stämpel
  see: electronic signature, trust service
  see pl: pieczęć
  broader: trust service

time stamp:
  bg: времеви печат, електронен времеви печат, timestamp
  cs: časové razítko, timestamp, časových razítek
  da: tidsstempel
  de: Zeitstempel
  el: χρονοσφραγίδα
  en: time stamp, timestamp, timestamping
  es: sello de tiempo, sellado de tiempo, marca de tiempo, timestamp, sellado temporal
  et: ajatempel
  fi: aikaleima
  fr: horodatage, horodaté, timestamp
  ga: stampa ama
  hr: vremenski žig, timestamp
  hu: időbélyeg, időbélyegzés
  it: marca temporale, marcatura temporale, validazione temporale, timestamp, data certa
  lt: laiko žyma, laiko žymė
  lv: laika zīmogs
  mt: timbru tal-ħin
  nl: tijdstempel
  pl: znacznik czasu, znakowanie czasem, timestamp
  pt: selo temporal, carimbo do tempo, selo de tempo, timestamp
  ro: marcă temporală, marcă de timp, timestamp, marcaj temporal
  sk: časová pečiatka, timestamp, časových pečiatok
  sl: časovni žig, timestamp
  sv: tidsstämpel
  see: electronic signature, trust service
  broader: trust service

digital certificate:
  bg: цифров сертификат, удостоверение за електронен подпис
  cs: digitální certifikát, certifikát pro podpis
  da: digitalt certifikat
  de: digitales Zertifikat
  el: ψηφιακό πιστοποιητικό
  en: digital certificate
  es: certificado digital, certificado electrónico
  et: digitaalne sertifikaat
  fi: digitaalinen varmenne, varmenne
  fr: certificat numérique, certificat électronique
  ga: teastas digiteach
  hr: digitalni certifikat, elektronički certifikat
  hu: digitális tanúsítvány
  it: certificato digitale
  lt: skaitmeninis sertifikatas
  lv: digitālais sertifikāts
  mt: ċertifikat diġitali
  nl: digitaal certificaat
  pl: certyfikat cyfrowy
  pt: certificado digital, certificados digitais
  ro: certificat digital
  sk: digitálny certifikát, certifikát pre podpis
  sl: digitalno potrdilo, spletno potrdilo
  sv: digitalt certifikat
  see: electronic signature, TLS certificate, public key infrastructure, certificate authority, secure connection, trust service, Let's Encrypt, TLS
  see bg: квалифицирано удостоверение, B-Trust
  see cs: kvalifikovaný certifikát
  see es: FNMT, certificado FNMT
  see hr: FINA certifikat, kvalificirani certifikat
  see pl: certyfikat kwalifikowany
  see sk: kvalifikovaný certifikát
  see sl: SIGENCA, kvalificirano potrdilo

public key infrastructure:
  bg: PKI
  cs: infrastruktura veřejných klíčů, PKI
  da: PKI
  de: PKI
  el: υποδομή δημόσιου κλειδιού, PKI
  en: PKI
  es: infraestructura de clave pública, PKI
  et: avaliku võtme taristu, PKI
  fi: PKI
  fr: infrastructure à clés publiques, PKI
  ga: bonneagar eochracha poiblí, PKI
  hr: PKI
  hu: nyilvános kulcsú infrastruktúra, PKI
  it: infrastruttura a chiave pubblica, PKI
  lt: viešojo rakto infrastruktūra, PKI
  lv: publiskās atslēgas infrastruktūra, PKI
  mt: PKI
  nl: PKI
  pl: infrastruktura klucza publicznego, PKI
  pt: infraestrutura de chaves públicas, PKI
  ro: infrastructură de chei publice, PKI
  sk: infraštruktúra verejných kľúčov, PKI
  sl: infrastruktura javnih ključev, PKI
  sv: PKI
  see: digital certificate, certificate authority, TLS certificate, TLS, Let's Encrypt

TLS certificate:
  bg: SSL сертификат
  cs: SSL certifikát
  da: SSL-certifikat, TLS-certifikat
  de: TLS-Zertifikat, SSL-Zertifikat
  el: πιστοποιητικό SSL
  en: TLS certificate, SSL certificate
  es: certificado SSL
  et: SSL-sertifikaat
  fi: SSL-sertifikaatti, TLS-varmenne
  fr: certificats SSL
  ga: teastas SSL
  hr: SSL certifikat
  hu: SSL-tanúsítvány, TLS-tanúsítvány
  it: certificato SSL
  lt: SSL sertifikatas
  lv: SSL sertifikāts
  mt: ċertifikat SSL
  nl: TLS-certificaat, SSL-certificaat
  pl: certyfikat SSL
  pt: certificado SSL
  ro: certificat SSL
  sk: SSL certifikát
  sl: certifikat SSL
  sv: SSL-certifikat, TLS-certifikat
  see: digital certificate, secure connection, public key infrastructure, TLS, Let's Encrypt, certificate authority
  broader: digital certificate

certificate authority:
  bg: удостоверяващ орган
  cs: certifikační autorita
  da: certifikatudsteder
  de: Zertifizierungsstelle
  el: αρχή πιστοποίησης
  en: certificate authority, certificate issuer
  es: autoridad de certificación
  et: sertifitseerimiskeskus
  fi: varmentaja
  fr: autorité de certification
  ga: údarás deimhniúcháin
  hr: certifikacijsko tijelo
  hu: hitelesítésszolgáltató
  it: autorità di certificazione
  lt: sertifikavimo centras
  lv: sertificēšanas iestāde
  mt: awtorità taċ-ċertifikazzjoni
  nl: certificaatautoriteit
  pl: urząd certyfikacji
  pt: autoridade de certificação
  ro: autoritate de certificare
  sk: certifikačná autorita
  sl: overitelj potrdil
  sv: certifikatutfärdare
  see: digital certificate, trust service, public key infrastructure, TLS certificate, TLS, Let's Encrypt
  broader: trust service

Let's Encrypt:
  bg: Let's Encrypt
  cs: Let's Encrypt
  da: Let's Encrypt
  de: Let's Encrypt
  el: Let's Encrypt
  en: Let's Encrypt
  es: Let's Encrypt
  et: Let's Encrypt
  fi: Let's Encrypt
  fr: Let's Encrypt
  ga: Let's Encrypt
  hr: Let's Encrypt
  hu: Let's Encrypt
  it: Let's Encrypt
  lt: Let's Encrypt
  lv: Let's Encrypt
  mt: Let's Encrypt
  nl: Let's Encrypt
  pl: Let's Encrypt
  pt: Let's Encrypt
  ro: Let's Encrypt
  sk: Let's Encrypt
  sl: Let's Encrypt
  sv: Let's Encrypt
  see: digital certificate, TLS certificate, public key infrastructure, TLS, certificate authority
  broader: certificate authority

secure connection:
  bg: защитена връзка, криптирана връзка
  cs: zabezpečené připojení, šifrované spojení, šifrované připojení
  da: sikker forbindelse
  de: sichere Verbindung, verschlüsselte Verbindung, SSL-Verbindung
  el: ασφαλής σύνδεση
  en: secure connection
  es: conexión segura
  et: turvaline ühendus
  fi: suojattu yhteys, salattu yhteys
  fr: connexion sécurisée
  ga: nasc slán
  hr: sigurna veza, šifrirana veza
  hu: biztonságos kapcsolat
  it: connessione sicura
  lt: saugus ryšys
  lv: drošs savienojums
  mt: konnessjoni sigura
  nl: beveiligde verbinding
  pl: bezpieczne połączenie, połączenie szyfrowane
  pt: ligação segura, conexão segura
  ro: conexiune securizată
  sk: zabezpečené pripojenie, šifrované pripojenie
  sl: varna povezava, šifrirana povezava
  sv: säker anslutning, krypterad anslutning
  see: encryption, digital certificate, TLS, HTTPS, TLS certificate, web security

TLS:
  bg: TLS, SSL
  cs: TLS, SSL
  da: TLS, SSL
  de: TLS, SSL
  el: TLS, SSL
  en: TLS, SSL
  es: TLS, SSL
  et: TLS, SSL
  fi: TLS, SSL
  fr: TLS, SSL
  ga: TLS, SSL
  hr: TLS, SSL
  hu: TLS, SSL
  it: TLS, SSL
  lt: TLS, SSL
  lv: TLS, SSL
  mt: TLS, SSL
  nl: TLS, SSL
  pl: TLS, SSL
  pt: TLS, SSL
  ro: TLS, SSL
  sk: TLS, SSL
  sl: TLS, SSL
  sv: TLS, SSL
  see: secure connection, TLS certificate, encryption, HTTPS, digital certificate, public key infrastructure, Let's Encrypt, certificate authority
  broader: secure connection

HTTPS:
  bg: HTTPS
  cs: HTTPS
  da: HTTPS
  de: HTTPS
  el: HTTPS
  en: HTTPS
  es: HTTPS
  et: HTTPS
  fi: HTTPS
  fr: HTTPS
  ga: HTTPS
  hr: HTTPS
  hu: HTTPS
  it: HTTPS
  lt: HTTPS
  lv: HTTPS
  mt: HTTPS
  nl: HTTPS
  pl: HTTPS
  pt: HTTPS
  ro: HTTPS
  sk: HTTPS
  sl: HTTPS
  sv: HTTPS
  see: TLS, secure connection, web security
  broader: secure connection

password:
  bg: парола, password
  cs: heslo, hesel
  da: adgangskode, kodeord, password
  de: Passwort, Kennwort
  el: κωδικός πρόσβασης, password, συνθηματικό
  en: password, passphrase
  es: contraseña, ?clave, clave de acceso, password
  et: parool, salasõna, paroolid
  fi: salasana, salasanat
  fr: mot de passe, mdp
  ga: pasfhocal, focal faire, pasfhocail, password
  hr: lozinka, zaporka, šifra za prijavu, password
  hu: jelszó, jelszavak
  it: password, parola d'ordine, passwords
  lt: slaptažodis, slaptažodžiai
  lv: parole
  mt: password, kelma sigrieta, passwords
  nl: wachtwoord, paswoord
  pl: hasło, haseł
  pt: palavra passe, senha, password, passwords
  ro: parolă
  sk: heslo, hesiel
  sl: geslo, gesel
  sv: lösenord, kodord
  see: authentication, two-factor authentication, password manager, passkey, login
  see bg: забравена парола
  see cs: zapomenuté heslo, zapomenutých hesel
  see da: glemt kodeord, pinkode, PIN
  see de: Passwort vergessen, PIN
  see en: forgot password
  see es: olvidé la contraseña
  see fi: unohtunut salasana, PIN-koodi
  see fr: mot de passe oublié
  see hr: zaboravljena lozinka
  see hu: elfelejtett jelszó, PIN-kód
  see it: password dimenticata
  see nl: pincode, wachtwoord vergeten
  see pl: zapomniane hasło
  see pt: esqueci a senha
  see ro: am uitat parola, resetare parolă
  see sk: zabudnuté heslo, zabudnutých hesiel
  see sl: pozabljeno geslo
  see sv: pinkod, glömt lösenord, PIN

password manager:
  bg: управление на пароли
  cs: správce hesel
  da: kodeordsmanager
  de: Passwortmanager
  el: διαχείριση κωδικών, διαχειριστής κωδικών
  en: password manager
  es: gestor de contraseñas
  et: paroolihaldur
  fi: salasanojen hallinta
  fr: gestionnaire de mots de passe
  ga: bainisteoir pasfhocal
  hr: upravitelj lozinki
  hu: jelszókezelő
  it: gestore di password, password manager
  lt: slaptažodžių tvarkytuvė
  lv: paroļu pārvaldnieks
  mt: password manager
  nl: wachtwoordbeheerder, wachtwoordkluis
  pl: menedżer haseł, manager haseł
  pt: gestor de palavras-passe
  ro: manager de parole
  sk: správca hesiel
  sl: upravitelj gesel
  sv: lösenordshanterare
  see: password, secrets management

authentication:
  bg: удостоверяване, автентикация, аутентикация
  cs: ověření totožnosti, autentizace, autentifikace
  da: autentificering, godkendelse af bruger, autentifikation, godkende bruger
  de: Authentifizierung, Authentisierung, authentifizieren, Anmeldeverfahren
  el: επαλήθευση ταυτότητας, αυθεντικοποίηση, έλεγχος ταυτότητας, ταυτοποίηση
  en: authentication, authenticate, authentification
  es: autenticación, autenticar, autentificación
  et: autentimine, autentima, isiku tuvastamine, autentimise, isiku tuvastamise
  fi: todennus, todentaminen, tunnistautuminen, tunnistautua, autentikointi, todentaa, todennuksen
  fr: authentification, s'authentifier
  ga: fíordheimhniú, fíordheimhnithe
  hr: autentifikacija, provjera autentičnosti, autentikacija
  hu: hitelesítés, felhasználóhitelesítés, azonosítás, autentikáció
  it: autenticazione, autenticarsi
  lt: autentifikavimas, tapatumo nustatymas, autentifikacija, autentikavimas
  lv: autentifikācija, autentificēšana, autentificēties
  mt: awtentikazzjoni, authentication
  nl: authenticatie, authenticeren
  pl: uwierzytelnianie, uwierzytelnienie, uwierzytelniać, autentykacja, autentykacja użytkownika
  pt: autenticação, autenticar
  ro: autentificare, autentific, autentificări
  sk: autentifikácia, autentizácia, overenie totožnosti, autentifikácií
  sl: avtentikacija, overjanje pristnosti, preverjanje pristnosti
  sv: autentisering, autentisera
  see: two-factor authentication, single sign-on, identity management, OAuth
  see bg: оторизация
  see cs: ověřování, ověřit, autorizace
  see da: verificering
  see hr: autorizacija
  see nl: verificatie
  see pl: autoryzacja
  see sk: overiť, autorizácia, autorizácií
  see sl: avtorizacija
  see sv: verifiering

OAuth:
  bg: OAuth
  cs: OAuth
  da: OAuth
  de: OAuth
  el: OAuth
  en: OAuth
  es: OAuth
  et: OAuth
  fi: OAuth
  fr: OAuth
  ga: OAuth
  hr: OAuth
  hu: OAuth
  it: OAuth
  lt: OAuth
  lv: OAuth
  mt: OAuth
  nl: OAuth
  pl: OAuth
  pt: OAuth
  ro: OAuth
  sk: OAuth
  sl: OAuth
  sv: OAuth
  see: authentication, single sign-on, access token, API key, OpenID Connect
  broader: authentication

two-factor authentication:
  bg: двуфакторно удостоверяване, многофакторно удостоверяване, 2FA, MFA, двустепенна проверка, двуфакторна автентикация
  cs: dvoufázové ověření, dvoufaktorové ověření, vícefaktorové ověření, 2FA, MFA, dvoufázové přihlášení, druhý faktor
  da: tofaktorgodkendelse, multifaktorgodkendelse, 2FA, MFA, totrinsbekræftelse, to-faktor, tofaktor
  de: Zwei-Faktor-Authentifizierung, Mehr-Faktor-Authentifizierung, 2FA, MFA, Zwei-Faktor, Zweifaktor-Authentifizierung
  el: έλεγχος ταυτότητας δύο παραγόντων, πολυπαραγοντικός έλεγχος ταυτότητας, 2FA, MFA, ταυτοποίηση δύο παραγόντων
  en: two-factor authentication, multi-factor authentication, 2FA, MFA, two-step verification, 2-factor
  es: autenticación de dos factores, doble factor, autenticación multifactor, 2FA, MFA, verificación en dos pasos, doble autenticación
  et: kaheastmeline autentimine, mitmikautentimine, 2FA, kaheastmeline, MFA, mitmikautentimise, kaheastmelise
  fi: kaksivaiheinen tunnistautuminen, monivaiheinen tunnistautuminen, kaksivaiheinen todennus, 2FA, MFA, kaksivaiheinen, monivaiheinen todennus
  fr: authentification à deux facteurs, double authentification, authentification multifacteur, 2FA, MFA, double facteur, A2F
  ga: fíordheimhniú dhá fhachtóir, fíordheimhniú ilfhachtóirí, 2FA, MFA
  hr: dvofaktorska autentifikacija, višefaktorska autentifikacija, 2FA, MFA, dvostruka provjera
  hu: kétfaktoros hitelesítés, többtényezős hitelesítés, kétlépcsős azonosítás, 2FA, MFA, kétlépcsős
  it: autenticazione a due fattori, autenticazione a più fattori, 2FA, MFA, doppia autenticazione
  lt: dviejų veiksnių autentifikavimas, kelių veiksnių autentifikavimas, 2FA, dviejų faktorių autentifikacija, dviejų lygių autentifikavimas, MFA
  lv: divfaktoru autentifikācija, daudzfaktoru autentifikācija, 2FA, divpakāpju autentifikācija, divu faktoru autentifikācija, MFA
  mt: awtentikazzjoni b'żewġ fatturi, awtentikazzjoni b'diversi fatturi, 2FA, MFA
  nl: tweefactorauthenticatie, tweestapsverificatie, multifactorauthenticatie, 2FA, MFA, tweestaps
  pl: uwierzytelnianie dwuskładnikowe, weryfikacja dwuetapowa, uwierzytelnianie wieloskładnikowe, 2FA, MFA, logowanie dwuetapowe, weryfikacja dwuskładnikowa
  pt: autenticação de dois fatores, autenticação multifator, 2FA, MFA, verificação em dois passos, dupla autenticação
  ro: autentificare cu doi factori, autentificare multifactor, 2FA, MFA, autentificare în doi pași, verificare în doi pași
  sk: dvojfaktorové overenie, dvojfaktorová autentifikácia, viacfaktorová autentifikácia, 2FA, MFA, dvojfázové overenie, druhý faktor
  sl: dvofaktorska avtentikacija, dvostopenjsko preverjanje, večfaktorska avtentikacija, 2FA, MFA, dvofaktorska prijava, dvostopenjska prijava
  sv: tvåfaktorsautentisering, tvåstegsverifiering, multifaktorautentisering, 2FA, MFA, tvåfaktorsinloggning, tvåfaktor
  see: authentication, security token, one-time password, identity management, password
  broader: authentication
  see de: TAN

one-time password:
  bg: еднократна парола, OTP
  cs: jednorázové heslo, OTP
  da: engangskode, OTP
  de: Einmalpasswort, OTP
  el: κωδικός μίας χρήσης, OTP
  en: one-time password, OTP
  es: contraseña de un solo uso, OTP
  et: ühekordne parool, OTP
  fi: kertakäyttösalasana, OTP
  fr: mot de passe à usage unique, OTP
  ga: pasfhocal aonuaire, OTP
  hr: jednokratna lozinka, OTP
  hu: egyszer használatos jelszó, OTP
  it: password monouso, OTP
  lt: vienkartinis slaptažodis, OTP
  lv: vienreizējā parole, OTP
  mt: one-time password, OTP
  nl: eenmalig wachtwoord, OTP
  pl: hasło jednorazowe, OTP
  pt: palavra-passe de uso único, OTP
  ro: parolă de unică folosință, OTP
  sk: jednorazové heslo, OTP
  sl: enkratno geslo, OTP
  sv: engångslösenord, OTP
  see: two-factor authentication, password
  broader: password

security token:
  bg: хардуерен ключ за сигурност, ?токен
  cs: bezpečnostní token, ?token
  da: sikkerhedsnøgle, kodeviser, ?token
  de: Sicherheitsschlüssel, ?Token
  el: κλειδί ασφαλείας
  en: security token, security key, ?tokens
  es: llave de seguridad, ?token
  et: turvavõti, turvavõtme
  fi: suojausavain, ?token, tunnuslukulaite
  fr: clé de sécurité
  ga: eochair slándála
  hr: sigurnosni ključ, ?token
  hu: biztonsági kulcs, ?token
  it: chiave di sicurezza, token di sicurezza, ?token
  lt: saugos raktas
  lv: drošības atslēga
  mt: ċavetta tas-sigurtà
  nl: beveiligingssleutel, ?token
  pl: klucz bezpieczeństwa, ?token
  pt: chave de segurança, ?token
  ro: cheie de securitate, ?token
  sk: bezpečnostný kľúč, ?token
  sl: varnostni ključ, ?žeton
  sv: säkerhetsnyckel, säkerhetsdosa, bankdosa, ?token
  see: two-factor authentication, identity card, smart card, passkey, YubiKey
  see da: nøglekort
  see en: FIDO

smart card:
  bg: смарт карта
  cs: čipová karta
  da: chipkort
  de: Chipkarte, Smartcard
  el: έξυπνη κάρτα
  en: smart card
  es: tarjeta inteligente
  et: kiipkaart, kiipkaardi
  fi: toimikortti, älykortti
  fr: carte à puce
  ga: cárta cliste
  hr: pametna kartica
  hu: chipkártya, intelligens kártya
  it: smart card, smartcard
  lt: lustinė kortelė
  lv: viedkarte, viedkaršu
  mt: smart card
  nl: smartcard, chipkaart
  pl: karta elektroniczna, karta chipowa, karta inteligentna
  pt: cartão inteligente, cartões inteligentes
  ro: card inteligent, carduri inteligente
  sk: čipová karta
  sl: pametna kartica
  sv: smartkort
  see: security token, identity card, YubiKey, passkey, key card

passkey:
  bg: passkey
  cs: passkey
  da: passkey
  de: passkey
  el: passkey
  en: passkey
  es: passkey
  et: passkey
  fi: passkey
  fr: passkey
  ga: passkey
  hr: passkey
  hu: passkey
  it: passkey
  lt: passkey
  lv: passkey
  mt: passkey
  nl: passkey
  pl: passkey
  pt: passkey
  ro: passkey
  sk: passkey
  sl: passkey
  sv: passkey
  see: security token, password, authentication, smart card, YubiKey
  broader: authentication

YubiKey:
  bg: YubiKey
  cs: YubiKey
  da: YubiKey
  de: YubiKey
  el: YubiKey
  en: YubiKey
  es: YubiKey
  et: YubiKey
  fi: YubiKey
  fr: YubiKey
  ga: YubiKey
  hr: YubiKey
  hu: YubiKey
  it: YubiKey
  lt: YubiKey
  lv: YubiKey
  mt: YubiKey
  nl: YubiKey
  pl: YubiKey
  pt: YubiKey
  ro: YubiKey
  sk: YubiKey
  sl: YubiKey
  sv: YubiKey
  see: security token, smart card, passkey
  broader: security token

single sign-on:
  bg: единен вход, еднократен вход, SSO
  cs: jednotné přihlášení, jednotné přihlašování, SSO
  da: single sign-on, fælles login, SSO
  de: Single Sign-On, Einmalanmeldung, SSO
  el: ενιαία σύνδεση, SSO, single sign-on
  en: single sign-on, SSO
  es: inicio de sesión único, SSO, single sign-on
  et: ühekordne sisselogimine, ühtne sisselogimine, SSO
  fi: kertakirjautuminen, SSO, kertakirjautumisen
  fr: authentification unique, connexion unique, SSO
  ga: síniú isteach aonair, SSO
  hr: jedinstvena prijava, SSO
  hu: egyszeri bejelentkezés, SSO
  it: accesso unico, autenticazione unica, SSO, single sign-on
  lt: vienkartinis prisijungimas, vieningas prisijungimas, SSO
  lv: vienotā pieteikšanās, vienreizējā pierakstīšanās, SSO
  mt: dħul uniku, SSO
  nl: single sign-on, eenmalige aanmelding, SSO
  pl: jednokrotne logowanie, logowanie jednokrotne, SSO
  pt: início de sessão único, login único, SSO, single sign-on
  ro: autentificare unică, conectare unică, SSO, single sign-on
  sk: jednotné prihlásenie, SSO
  sl: enotna prijava, SSO
  sv: enkel inloggning, samlad inloggning, SSO
  see: authentication, identity management, login, SAML, OpenID Connect, Keycloak
  broader: authentication

SAML:
  bg: SAML
  cs: SAML
  da: SAML
  de: SAML
  el: SAML
  en: SAML
  es: SAML
  et: SAML
  fi: SAML
  fr: SAML
  ga: SAML
  hr: SAML
  hu: SAML
  it: SAML
  lt: SAML
  lv: SAML
  mt: SAML
  nl: SAML
  pl: SAML
  pt: SAML
  ro: SAML
  sk: SAML
  sl: SAML
  sv: SAML
  see: single sign-on, OpenID Connect
  broader: single sign-on

OpenID Connect:
  bg: OpenID Connect, OIDC
  cs: OpenID Connect, OIDC
  da: OpenID Connect, OIDC
  de: OpenID Connect, OIDC
  el: OpenID Connect, OIDC
  en: OpenID Connect, OIDC
  es: OpenID Connect, OIDC
  et: OpenID Connect, OIDC
  fi: OpenID Connect, OIDC
  fr: OpenID Connect, OIDC
  ga: OpenID Connect, OIDC
  hr: OpenID Connect, OIDC
  hu: OpenID Connect, OIDC
  it: OpenID Connect, OIDC
  lt: OpenID Connect, OIDC
  lv: OpenID Connect, OIDC
  mt: OpenID Connect, OIDC
  nl: OpenID Connect, OIDC
  pl: OpenID Connect, OIDC
  pt: OpenID Connect, OIDC
  ro: OpenID Connect, OIDC
  sk: OpenID Connect, OIDC
  sl: OpenID Connect, OIDC
  sv: OpenID Connect, OIDC
  see: single sign-on, OAuth, SAML
  broader: single sign-on

login:
  bg: вход в системата, влизане, логин, влизам, вход с парола
  cs: přihlášení, login, přihlásit, přihlašování
  da: login, log ind, logge på
  de: Anmeldung, Login, Einloggen, Log-in, Konto anmelden
  el: είσοδος χρήστη, σύνδεση χρήστη, login, σύνδεση λογαριασμού
  en: login, sign in, log in, logon
  es: inicio de sesión, iniciar sesión, login, acceso usuario
  et: sisselogimine, login, logimine sisse, logi sisse, sisselogimise
  fi: kirjautuminen, kirjaudu, kirjautua, login, sisäänkirjautuminen
  fr: connexion utilisateur, se connecter, connexion au compte
  ga: logáil isteach, sínigh isteach, login
  hr: prijava u sustav, login, prijava na račun
  hu: bejelentkezés, belépés, belépni, bejelentkezni, login
  it: accesso utente, login, ?accedi, ?accesso
  lt: prisijungimas, prisijungti, login
  lv: pieteikšanās, ielogoties, pieslēgties, login, pierakstīšanās kontā
  mt: login
  nl: inloggen, aanmelden, log in
  pl: logowanie, zalogować się, logować się, login
  pt: iniciar sessão, login, entrar na conta, início de sessão
  ro: conectare utilizator, login, logare, ?conectare, intră în cont
  sk: prihlásenie, prihlásiť, prihlasovanie, login
  sl: prijava v sistem, login, prijaviti v račun, prijava v račun
  sv: inloggning, logga in, login
  see: authentication, password, user account, single sign-on
  see da: brugernavn
  see el: είσοδος με taxisnet
  see en: username
  see es: nombre de usuario, usuario y contraseña
  see et: kasutajatunnus
  see fi: käyttäjätunnus
  see it: nome utente
  see mt: kont
  see nl: itsme inloggen
  see pt: nome de utilizador

user account:
  bg: потребителски профил
  cs: uživatelský účet, účet uživatele
  da: brugerkonto
  de: Benutzerkonto, Account
  el: λογαριασμός χρήστη
  en: user account, ?account
  es: cuenta de usuario
  et: kasutajakonto
  fi: käyttäjätili
  fr: compte utilisateur
  ga: cuntas úsáideora
  hr: korisnički račun
  hu: felhasználói fiók
  it: account utente, ?account
  lt: naudotojo paskyra, paskyra
  lv: lietotāja konts
  mt: kont tal-utent
  nl: gebruikersaccount, account
  pl: konto użytkownika
  pt: conta de utilizador
  ro: cont de utilizator, ?cont
  sk: používateľský účet
  sl: uporabniški račun
  sv: användarkonto
  see: login, identity management, user management

identity management:
  bg: управление на самоличността, IAM
  cs: správa identit, řízení identit, IAM
  da: identitetsstyring, IAM, identity management
  de: Identitätsmanagement, Identitätsverwaltung, IAM
  el: διαχείριση ταυτοτήτων
  en: identity management, identity and access management, IAM
  es: gestión de identidades, IAM
  et: identiteedihaldus
  fi: identiteetinhallinta, IAM, identity management
  fr: gestion des identités, IAM, gestion identités accès
  ga: bainistíocht aitheantais
  hr: upravljanje identitetima, IAM
  hu: személyazonosság-kezelés, identity management
  it: gestione delle identità, IAM, identity management
  lt: tapatybės valdymas, tapatybių valdymas
  lv: identitātes pārvaldība
  mt: ġestjoni tal-identità
  nl: identiteitsbeheer, IAM, identity management
  pl: zarządzanie tożsamością, IAM
  pt: gestão de identidades, gestão de identidade, IAM, gerenciamento de identidades
  ro: gestionarea identităților, managementul identității
  sk: správa identít, IAM
  sl: upravljanje identitet, IAM
  sv: identitetshantering, IAM, identity management
  see: access control, user management, single sign-on, directory service, Keycloak, two-factor authentication

user management:
  bg: управление на потребители
  cs: správa uživatelů, správa účtů
  da: brugerstyring, brugeradministration
  de: Benutzerverwaltung, Nutzerverwaltung
  el: διαχείριση χρηστών
  en: user management
  es: gestión de usuarios
  et: kasutajahaldus
  fi: käyttäjähallinta, käyttäjien hallinta
  fr: gestion des utilisateurs
  ga: bainistíocht úsáideoirí
  hr: upravljanje korisnicima, upravljanje računima
  hu: felhasználókezelés
  it: gestione utenti
  lt: naudotojų valdymas
  lv: lietotāju pārvaldība
  mt: ġestjoni tal-utenti
  nl: gebruikersbeheer, accounts beheren
  pl: zarządzanie użytkownikami, zarządzanie kontami
  pt: gestão de utilizadores
  ro: gestionarea utilizatorilor
  sk: správa používateľov, správa účtov
  sl: upravljanje uporabnikov, upravljanje računov
  sv: användarhantering, hantera användare
  see: identity management, user account, access control, Keycloak, access rights
  broader: identity management

Keycloak:
  bg: Keycloak
  cs: Keycloak
  da: Keycloak
  de: Keycloak
  el: Keycloak
  en: Keycloak
  es: Keycloak
  et: Keycloak
  fi: Keycloak
  fr: Keycloak
  ga: Keycloak
  hr: Keycloak
  hu: Keycloak
  it: Keycloak
  lt: Keycloak
  lv: Keycloak
  mt: Keycloak
  nl: Keycloak
  pl: Keycloak
  pt: Keycloak
  ro: Keycloak
  sk: Keycloak
  sl: Keycloak
  sv: Keycloak
  see: identity management, single sign-on, access control, user management
  broader: identity management

directory service:
  bg: директорийна услуга
  cs: adresářová služba, adresářových služeb
  da: katalogtjeneste
  de: Verzeichnisdienst
  el: υπηρεσία καταλόγου
  en: directory service, user directory
  es: servicio de directorio
  et: kataloogiteenus, kataloogiteenused
  fi: hakemistopalvelu
  fr: service d'annuaire
  ga: seirbhís eolaire
  hr: imenički servis
  hu: címtárszolgáltatás
  it: servizio di directory
  lt: katalogo tarnyba
  lv: direktoriju pakalpojums
  mt: servizz tad-direttorju
  nl: directoryservice
  pl: usługa katalogowa
  pt: serviço de diretório
  ro: serviciu de directoare
  sk: adresárová služba, adresárových služieb
  sl: imeniška storitev, imeniške storitve
  sv: katalogtjänst
  see: identity management, LDAP, Active Directory
  see de: AD

LDAP:
  bg: LDAP
  cs: LDAP
  da: LDAP
  de: LDAP
  el: LDAP
  en: LDAP
  es: LDAP
  et: LDAP
  fi: LDAP
  fr: LDAP
  ga: LDAP
  hr: LDAP
  hu: LDAP
  it: LDAP
  lt: LDAP
  lv: LDAP
  mt: LDAP
  nl: LDAP
  pl: LDAP
  pt: LDAP
  ro: LDAP
  sk: LDAP
  sl: LDAP
  sv: LDAP
  see: directory service, Active Directory
  broader: directory service

Active Directory:
  bg: Active Directory
  cs: Active Directory
  da: Active Directory
  de: Active Directory
  el: Active Directory
  en: Active Directory
  es: Active Directory
  et: Active Directory
  fi: Active Directory
  fr: Active Directory
  ga: Active Directory
  hr: Active Directory
  hu: Active Directory
  it: Active Directory
  lt: Active Directory
  lv: Active Directory
  mt: Active Directory
  nl: Active Directory
  pl: Active Directory
  pt: Active Directory
  ro: Active Directory
  sk: Active Directory
  sl: Active Directory
  sv: Active Directory
  see: directory service, LDAP, identity management
  broader: directory service

digital identity:
  bg: цифрова самоличност, електронна идентификация, eID, електронна самоличност
  cs: digitální identita, elektronická identita, elektronická identifikace, eID
  da: digital identitet, elektronisk identifikation, eID, digitalt id
  de: digitale Identität, elektronische Identität, elektronische Identifizierung, eID, digitaler Ausweis, elektronischer Ausweis
  el: ψηφιακή ταυτότητα, ηλεκτρονική ταυτοποίηση, eID
  en: digital identity, electronic identification, eID, electronic ID, digital ID, e-ID
  es: identidad digital, identificación electrónica, identidad electrónica
  et: digitaalne identiteet, e-identimine, eID, e-identiteet
  fi: digitaalinen identiteetti, sähköinen tunnistaminen, vahva tunnistautuminen, sähköinen henkilöllisyys
  fr: identité numérique, identification électronique, identité en ligne, eID
  ga: aitheantas digiteach, ríomhaitheantas, ríomhaitheantais
  hr: digitalni identitet, elektronička identifikacija, eID
  hu: digitális személyazonosság, elektronikus azonosítás
  it: identità digitale, identificazione elettronica, eID
  lt: skaitmeninė tapatybė, elektroninė atpažintis, elektroninė tapatybė
  lv: digitālā identitāte, elektroniskā identifikācija, eID
  mt: identità diġitali, identifikazzjoni elettronika, e-ID, eID
  nl: digitale identiteit, elektronische identificatie, digitaal ID
  pl: tożsamość cyfrowa, identyfikacja elektroniczna, eID
  pt: identidade digital, identificação eletrónica
  ro: identitate digitală, identificare electronică, identitate electronică, eID
  sk: digitálna identita, elektronická identifikácia, eID
  sl: digitalna identiteta, elektronska identifikacija, eID
  sv: digital identitet, e-legitimation, e-leg, elektronisk identifiering
  see: identity management, identity wallet, identity card, eIDAS, digital wallet, Smart-ID, BankID, MitID
  see bg: е-лична карта, ПИК
  see cs: bankovní identita, eObčanka
  see da: NemID
  see de: ID Austria
  see es: Cl@ve, Cl@ve PIN, Clave PIN
  see et: mobiil-ID, ID-kaardi tarkvara
  see fi: mobiilivarmenne, pankkitunnukset, mobiilivarmenteen
  see fr: France Identité
  see ga: MyGovID cuntas
  see hr: e-osobna, NIAS
  see hu: Ügyfélkapu, DÁP, eSzemélyi, e-személyi
  see it: CIE ID
  see lt: Mobile-ID, mobilus parašas
  see nl: eHerkenning
  see pl: profil zaufany, e-dowód, mojeID, węzeł krajowy
  see pt: Chave Móvel Digital, CMD, autenticação.gov, id.gov, cartão de cidadão digital
  see ro: ROeID
  see sk: elektronický občiansky
  see sl: SI-PASS, e-osebna, smsPASS
  see sv: Freja

BankID:
  bg: BankID
  cs: BankID
  da: BankID
  de: BankID
  el: BankID
  en: BankID
  es: BankID
  et: BankID
  fi: BankID
  fr: BankID
  ga: BankID
  hr: BankID
  hu: BankID
  it: BankID
  lt: BankID
  lv: BankID
  mt: BankID
  nl: BankID
  pl: BankID
  pt: BankID
  ro: BankID
  sk: BankID
  sl: BankID
  sv: BankID
  see: digital identity
  broader: digital identity

BundID:
  bg: BundID
  cs: BundID
  da: BundID
  de: BundID
  el: BundID
  en: BundID
  es: BundID
  et: BundID
  fi: BundID
  fr: BundID
  ga: BundID
  hr: BundID
  hu: BundID
  it: BundID
  lt: BundID
  lv: BundID
  mt: BundID
  nl: BundID
  pl: BundID
  pt: BundID
  ro: BundID
  sk: BundID
  sl: BundID
  sv: BundID
  see: digital identity
  broader: digital identity

DigiD:
  bg: DigiD
  cs: DigiD
  da: DigiD
  de: DigiD
  el: DigiD
  en: DigiD
  es: DigiD
  et: DigiD
  fi: DigiD
  fr: DigiD
  ga: DigiD
  hr: DigiD
  hu: DigiD
  it: DigiD
  lt: DigiD
  lv: DigiD
  mt: DigiD
  nl: DigiD
  pl: DigiD
  pt: DigiD
  ro: DigiD
  sk: DigiD
  sl: DigiD
  sv: DigiD
  see: digital identity
  broader: digital identity

FranceConnect:
  bg: FranceConnect
  cs: FranceConnect
  da: FranceConnect
  de: FranceConnect
  el: FranceConnect
  en: FranceConnect
  es: FranceConnect
  et: FranceConnect
  fi: FranceConnect
  fr: FranceConnect, France Connect
  ga: FranceConnect
  hr: FranceConnect
  hu: FranceConnect
  it: FranceConnect
  lt: FranceConnect
  lv: FranceConnect
  mt: FranceConnect
  nl: FranceConnect
  pl: FranceConnect
  pt: FranceConnect
  ro: FranceConnect
  sk: FranceConnect
  sl: FranceConnect
  sv: FranceConnect
  see: digital identity
  broader: digital identity

MitID:
  bg: MitID
  cs: MitID
  da: MitID
  de: MitID
  el: MitID
  en: MitID
  es: MitID
  et: MitID
  fi: MitID
  fr: MitID
  ga: MitID
  hr: MitID
  hu: MitID
  it: MitID
  lt: MitID
  lv: MitID
  mt: MitID
  nl: MitID
  pl: MitID
  pt: MitID
  ro: MitID
  sk: MitID
  sl: MitID
  sv: MitID
  see: digital identity
  broader: digital identity

SPID:
  bg: SPID
  cs: SPID
  da: SPID
  de: SPID
  el: SPID
  en: SPID
  es: SPID
  et: SPID
  fi: SPID
  fr: SPID
  ga: SPID
  hr: SPID
  hu: SPID
  it: SPID, identità SPID, accesso SPID
  lt: SPID
  lv: SPID
  mt: SPID
  nl: SPID
  pl: SPID
  pt: SPID
  ro: SPID
  sk: SPID
  sl: SPID
  sv: SPID
  see: digital identity
  broader: digital identity

Smart-ID:
  bg: Smart-ID
  cs: Smart-ID
  da: Smart-ID
  de: Smart-ID
  el: Smart-ID
  en: Smart-ID
  es: Smart-ID
  et: Smart-ID
  fi: Smart-ID
  fr: Smart-ID
  ga: Smart-ID
  hr: Smart-ID
  hu: Smart-ID
  it: Smart-ID
  lt: Smart-ID
  lv: Smart-ID
  mt: Smart-ID
  nl: Smart-ID
  pl: Smart-ID
  pt: Smart-ID
  ro: Smart-ID
  sk: Smart-ID
  sl: Smart-ID
  sv: Smart-ID
  see: digital identity
  broader: digital identity

digital wallet:
  bg: цифров портфейл, портфейл в телефона
  cs: digitální peněženka, digitálních peněženek
  da: digital tegnebog, wallet
  de: digitale Brieftasche, Wallet
  el: ψηφιακό πορτοφόλι, wallet, πορτοφόλι κινητού
  en: digital wallet, e-wallet, ?wallet
  es: cartera digital, monedero digital, wallet, billetera digital
  et: digikukkur, rahakott telefonis, digirahakott
  fi: digitaalinen lompakko, digilompakko, lompakkosovellus, wallet, lompakkosovelluksen
  fr: portefeuille numérique, wallet, portefeuille électronique
  ga: sparán digiteach, tiachóg digiteach
  hr: digitalna lisnica, digitalni novčanik, mobilni novčanik
  hu: digitális tárca, wallet, e-tárca
  it: portafoglio digitale, wallet
  lt: skaitmeninė dėklė, skaitmeninė piniginė, el. piniginė, piniginė telefone
  lv: digitālais maks, digitālais maciņš
  mt: kartiera diġitali, wallet
  nl: digitale portemonnee, digitale portefeuille, wallet
  pl: portfel cyfrowy, e-portfel, portfel elektroniczny
  pt: carteira digital, wallet, carteira eletrónica
  ro: portofel digital, wallet, portofel electronic
  sk: digitálna peňaženka, digitálnych peňaženiek
  sl: digitalna denarnica, denarnica v telefonu
  sv: digital plånbok, wallet
  see: digital identity, verifiable credential, identity wallet
  see cs: eDoklady
  see el: Gov.gr Wallet
  see fr: porte-monnaie électronique
  see pl: mObywatel
  see sk: doklady v mobile

identity wallet:
  bg: портфейл за цифрова самоличност, EUDI
  cs: peněženka digitální identity, EUDI
  da: identitetstegnebog, ID-tegnebog
  de: EUDI-Wallet, Identitäts-Wallet
  el: πορτοφόλι ψηφιακής ταυτότητας
  en: identity wallet, EUDI wallet, EU wallet
  es: cartera de identidad digital, EUDI Wallet
  et: identiteedikukkur
  fi: identiteettilompakko
  fr: portefeuille d'identité numérique, EUDI Wallet
  ga: sparán aitheantais digitigh
  hr: lisnica za digitalni identitet, EUDI
  hu: digitális személyiadat-tárca
  it: portafoglio di identità digitale, EUDI Wallet
  lt: skaitmeninės tapatybės dėklė
  lv: digitālās identitātes maks
  mt: kartiera tal-identità diġitali
  nl: identiteitsportemonnee, ID-wallet
  pl: portfel tożsamości cyfrowej, EUDI
  pt: carteira de identidade digital, EUDI Wallet
  ro: portofel de identitate digitală, EUDI Wallet
  sk: peňaženka digitálnej identity, EUDI
  sl: denarnica za digitalno identiteto, EUDI
  sv: identitetsplånbok, EU-plånbok, identitetsplånböcker, EU-plånböcker
  see: digital wallet, digital identity
  broader: digital wallet

verifiable credential:
  bg: проверимо удостоверение, електронно удостоверение за атрибути
  cs: ověřitelný doklad, elektronické potvrzení atributů
  da: verificerbart bevis, elektronisk attestering
  de: verifizierbarer Nachweis, digitaler Nachweis, Verifiable Credential
  el: επαληθεύσιμο διαπιστευτήριο, ηλεκτρονική βεβαίωση χαρακτηριστικών
  en: verifiable credential, verifiable credentials, digital credential, attestation of attributes
  es: credencial verificable, credencial digital
  et: tõendatav mandaat, elektrooniline atribuutide tõend
  fi: todennettava tunniste, digitaalinen todiste
  fr: justificatif vérifiable, attestation numérique, titre vérifiable
  ga: dintiúr infhíoraithe, dintiúr digiteach
  hr: provjerljiva vjerodajnica, digitalna vjerodajnica
  hu: ellenőrizhető hitelesítő adat, digitális igazolás
  it: credenziale verificabile, credenziale digitale
  lt: patikrinamas kredencialas, skaitmeninis liudijimas
  lv: pārbaudāms apliecinājums, digitālais apliecinājums
  mt: kredenzjali verifikabbli, kredenzjali diġitali
  nl: verifieerbaar bewijs, digitaal bewijs, verifiable credential
  pl: poświadczenie weryfikowalne, poświadczenie cyfrowe
  pt: credencial verificável, credencial digital
  ro: acreditare verificabilă, atestat digital
  sk: overiteľné poverenie, digitálne osvedčenie
  sl: preverljivo dokazilo, digitalno dokazilo
  sv: verifierbart intyg, digitalt intyg
  see: digital wallet, digital identity

identity verification:
  bg: проверка на самоличността
  cs: ověření identity, prokázání totožnosti
  da: identitetskontrol, identitetsverificering, identificere, legitimere
  de: Identitätsprüfung, Identifizierung, identifizieren
  el: εξακρίβωση ταυτότητας, ταυτοποίηση χρήστη
  en: identity verification, identity check, ID check, ID verification, verify identity
  es: verificación de identidad, comprobación de identidad, verificar identidad, acreditar identidad
  et: isikusamasuse tuvastamine, isikutuvastus, isikusamasuse tuvastamise
  fi: henkilöllisyyden varmistaminen, henkilöllisyyden todentaminen, tunnistaa henkilö
  fr: vérification d'identité, contrôle d'identité, vérifier l'identité, pièce d'identité vérifiée
  ga: fíorú aitheantais
  hr: provjera identiteta, potvrda identiteta
  hu: személyazonosság ellenőrzése, azonosítani
  it: verifica dell'identità, verificare identità
  lt: tapatybės tikrinimas
  lv: identitātes pārbaude, identitātes verifikācija, identitātes pārbaužu
  mt: verifika tal-identità
  nl: identiteitscontrole, identiteitsverificatie, legitimatie, identificeren, identificatie
  pl: weryfikacja tożsamości, potwierdzenie tożsamości, sprawdzenie tożsamości
  pt: verificação de identidade, verificar identidade, comprovar identidade
  ro: verificarea identității, verific identitatea
  sk: overenie identity
  sl: preverjanje identitete, ugotavljanje istovetnosti
  sv: identitetskontroll, identitetsverifiering, identifiera, legitimering
  see: digital identity, money laundering, age verification, know your customer, identity check
  see de: Video-Ident, PostIdent, VideoIdent
  see hu: videós azonosítás

know your customer:
  bg: KYC, идентификация на клиент
  cs: ověření klienta, KYC
  da: KYC
  de: KYC
  el: ταυτοποίηση πελάτη, KYC
  en: KYC, know your customer
  es: KYC, identificación de clientes
  et: tunne oma klienti, KYC
  fi: KYC, asiakkaan tunteminen
  fr: KYC
  ga: KYC
  hr: provjera klijenta, KYC
  hu: ügyfélazonosítás, ügyfél-átvilágítás, KYC
  it: identificazione del cliente, KYC, riconoscimento clienti
  lt: kliento pažinimas, KYC
  lv: KYC
  mt: KYC
  nl: KYC
  pl: KYC
  pt: KYC, identificação de clientes
  ro: KYC, identificare clienți
  sk: overenie klienta, KYC
  sl: KYC
  sv: kundkännedom, KYC
  see: identity verification, money laundering
  broader: identity verification

age verification:
  bg: проверка на възрастта
  cs: ověření věku, ověřování věku
  da: aldersverificering, alderskontrol
  de: Altersverifikation, Altersprüfung, Altersnachweis
  el: επαλήθευση ηλικίας
  en: age verification, age check, age assurance
  es: verificación de edad
  et: vanuse kontroll, vanuse tõendamine, vanuse tõendamise
  fi: iän varmistaminen, ikätarkistus, iän todentaminen, ikätarkistuksen
  fr: vérification de l'âge, contrôle de l'âge
  ga: fíorú aoise
  hr: provjera dobi, provjera starosti
  hu: életkor-ellenőrzés, életkor igazolása
  it: verifica dell'età
  lt: amžiaus tikrinimas, amžiaus patvirtinimas
  lv: vecuma pārbaude, vecuma verifikācija
  mt: verifika tal-età
  nl: leeftijdsverificatie, leeftijdscontrole
  pl: weryfikacja wieku
  pt: verificação da idade, verificação de idade
  ro: verificarea vârstei
  sk: overenie veku
  sl: preverjanje starosti
  sv: åldersverifiering, ålderskontroll
  see: identity verification, child protection online

access control:
  bg: контрол на достъпа, управление на достъпа
  cs: řízení přístupu
  da: adgangskontrol, adgangsstyring
  de: Zugriffskontrolle, Zugriffssteuerung
  el: έλεγχος πρόσβασης, εξουσιοδότηση
  en: access control, authorization
  es: control de acceso, gestión de accesos
  et: juurdepääsu kontroll
  fi: pääsynhallinta, käyttöoikeuksien hallinta, pääsynvalvonta
  fr: contrôle d'accès, gestion des accès
  ga: rialú rochtana
  hr: kontrola pristupa
  hu: hozzáférés-szabályozás, hozzáférés-vezérlés, jogosultságkezelés
  it: controllo degli accessi, controllo accessi
  lt: prieigos kontrolė
  lv: piekļuves kontrole
  mt: kontroll tal-aċċess
  nl: toegangscontrole, toegangsbeheer, rechten beheren, autorisatie
  pl: kontrola dostępu, zarządzanie dostępem
  pt: controlo de acesso, controle de acesso, gestão de acessos
  ro: controlul accesului
  sk: riadenie prístupu, kontrola prístupu
  sl: nadzor dostopa
  sv: åtkomstkontroll, behörighetsstyrning
  see: identity management, authentication, privileged access, access rights, user management, Keycloak
  see de: Zugriff
  see hu: hozzáférés
  see sv: åtkomst

access rights:
  bg: права за достъп
  cs: přístupová práva, oprávnění, práva uživatelů
  da: adgangsrettigheder, rettigheder til brugere, brugerrettigheder
  de: Zugriffsrechte, Berechtigung
  el: δικαιώματα πρόσβασης
  en: access rights, permissions, user rights, user permissions
  es: derechos de acceso, permisos de acceso, permisos de usuario
  et: pääsuõigused, juurdepääsuõigus, juurdepääsuõigused
  fi: käyttöoikeudet, käyttövaltuus, pääsyoikeus, käyttövaltuuden, pääsyoikeuden
  fr: droits d'accès, habilitation
  ga: cearta rochtana
  hr: prava pristupa, ovlasti, dozvole pristupa
  hu: hozzáférési jogosultság, jogosultság
  it: diritti di accesso, permessi di accesso, permessi utente
  lt: prieigos teisės, vartotojų teisės sistemoje
  lv: piekļuves tiesības
  mt: drittijiet ta' aċċess
  nl: toegangsrechten
  pl: uprawnienia dostępu, prawa dostępu, uprawnienia
  pt: permissões de acesso, permissões de utilizador
  ro: drepturi de acces, permisiuni
  sk: prístupové práva, oprávnenie
  sl: pravice dostopa, dostopne pravice, pravice uporabnikov
  sv: åtkomsträttigheter, ?behörighet
  see: access control, user management

privileged access:
  bg: привилегирован достъп, администраторски достъп
  cs: privilegovaný přístup, správa privilegovaných účtů
  da: privilegeret adgang, administratoradgang, PAM
  de: privilegierter Zugriff, Administratorzugriff, PAM
  el: προνομιακή πρόσβαση, πρόσβαση διαχειριστή
  en: privileged access, privileged access management, PAM, admin access
  es: acceso privilegiado, acceso de administrador
  et: privilegeeritud juurdepääs, administraatori juurdepääs
  fi: etuoikeutettu pääsy, pääkäyttäjäoikeudet
  fr: accès à privilèges, comptes à privilèges
  ga: rochtain phribhléideach
  hr: povlašteni pristup, administratorski pristup
  hu: kiemelt hozzáférés, rendszergazdai hozzáférés
  it: accesso privilegiato, accesso amministratore
  lt: privilegijuota prieiga, administratoriaus prieiga
  lv: priviliģēta piekļuve, administratora piekļuve
  mt: aċċess privileġġjat
  nl: geprivilegieerde toegang, beheerderstoegang
  pl: dostęp uprzywilejowany, konta uprzywilejowane
  pt: acesso privilegiado, acesso de administrador
  ro: acces privilegiat, acces de administrator
  sk: privilegovaný prístup, správcovský prístup
  sl: privilegirani dostop, skrbniški dostop
  sv: privilegierad åtkomst, administratörsbehörighet
  see: access control
  see fr: bastion d'administration
  broader: access control

door access system:
  bg: контрол на физическия достъп, система за достъп до сгради
  cs: přístupový systém, vstupní systém
  da: adgangskontrolsystem
  de: Zutrittskontrolle, Zutrittssystem, Zutritt
  el: σύστημα ελέγχου εισόδου
  en: door access system, physical access control, door entry system
  es: control de acceso físico
  et: läbipääsusüsteem
  fi: kulunvalvonta
  fr: contrôle d'accès physique, contrôle des entrées
  ga: rialú rochtana fisicí
  hr: sustav kontrole ulaza, kontrola ulaska
  hu: beléptetőrendszer, beléptető rendszer, beléptetés
  it: controllo accessi fisico
  lt: įeigos kontrolė, praėjimo kontrolė
  lv: caurlaižu sistēma, ieejas kontrole
  mt: kontroll tad-dħul
  nl: toegangssysteem
  pl: system kontroli wejścia
  pt: controlo de entradas
  ro: control acces fizic
  sk: prístupový systém, vstupný systém
  sl: sistem pristopne kontrole, pristopna kontrola, vstopni sistem
  sv: passersystem
  see: alarm system, building security, key card, turnstile
  see cs: elektronický vrátný
  see da: nøgle
  see de: Schließanlage, Türöffner
  see en: door lock
  see es: cerradura
  see et: ukselukk, ukseluku
  see fi: lukitusjärjestelmä, avain, avaimet, lukko
  see fr: serrure
  see ga: glas dorais
  see hu: kulcs
  see it: serratura, badges
  see mt: serratura
  see nl: deurslot, sleutel, toegangspoort
  see pl: zamek do drzwi, bramka wejściowa, bramek wejściowych
  see pt: fechadura
  see ro: încuietoare, încuietori
  see sv: dörrlås, nyckel, nycklar

key card:
  bg: карта за достъп, чип за вход
  cs: vstupní karta
  da: adgangskort, nøglebrik, adgangsbrik
  de: Schlüsselkarte
  el: κάρτα εισόδου
  en: key card, keycard
  es: tarjeta de acceso
  et: uksekaart, uksekaardi
  fi: kulkukortti, kulkuavain
  fr: badge d'accès
  ga: cárta rochtana
  hr: pristupna kartica, kartica za vrata
  hu: belépőkártya, beléptetőkártya
  it: badge di accesso
  lt: įeigos kortelė
  lv: piekļuves karte
  mt: karta tal-aċċess
  nl: toegangspas, toegangspassen
  pl: karta wejściowa, karta dostępu
  pt: cartão de acesso, cartões de acesso
  ro: cartelă de acces, cartele de acces
  sk: vstupná karta
  sl: vstopna kartica, kartica za vrata
  sv: passerkort
  see: door access system, smart card, turnstile

biometrics:
  bg: биометрия, биометрични данни, биометричен
  cs: biometrie, biometrické údaje, biometrický
  da: biometri, biometriske data
  de: Biometrie, biometrische Daten, biometrisch
  el: βιομετρία, βιομετρικά δεδομένα, βιομετρικός
  en: biometrics, biometric data
  es: biometría, datos biométricos, biométrico
  et: biomeetria, biomeetrilised andmed
  fi: biometriikka, biometriset tiedot
  fr: biométrie, données biométriques
  ga: bithmhéadracht, sonraí bithmhéadracha
  hr: biometrija, biometrijski podaci, biometrijski
  hu: biometria, biometrikus adatok, biometriák
  it: biometria, dati biometrici
  lt: biometrija, biometriniai duomenys
  lv: biometrija, biometriskie dati
  mt: bijometrija, data bijometrika
  nl: biometrie, biometrische gegevens
  pl: biometria, dane biometryczne, biometryczny
  pt: biometria, dados biométricos
  ro: biometrie, date biometrice
  sk: biometria, biometrické údaje, biometrický, biometrií
  sl: biometrija, biometrični podatki, biometrični
  sv: biometri, biometriska uppgifter
  see: face recognition, authentication, fingerprint
  see cs: snímání obličeje
  see da: fingeraftryksscanner, ansigtsscanning
  see en: iris scan
  see fi: sormenjälkitunnistin, sormenjälkitunnistimen
  see hu: ujjlenyomat-olvasó
  see nl: irisscan
  see pl: skan twarzy
  see sv: irisavläsning

fingerprint:
  bg: пръстов отпечатък, пръстови отпечатъци
  cs: otisk prstu
  da: fingeraftryk
  de: Fingerabdruck
  el: δακτυλικό αποτύπωμα
  en: fingerprint
  es: huella dactilar, huellas dactilares, huella digital
  et: sõrmejälg
  fi: sormenjälki, sormenjäljet
  fr: empreinte digitale
  ga: méarlorg
  hr: otisak prsta, otisci prstiju, otisci
  hu: ujjlenyomat, ujjlenyomatok
  it: impronta digitale
  lt: piršto atspaudas, pirštų antspaudai
  lv: pirkstu nospiedums
  mt: marka tas-swaba', fingerprint
  nl: vingerafdruk
  pl: odcisk palca
  pt: impressão digital, impressões digitais
  ro: amprentă digitală, amprente
  sk: odtlačok prsta, odtlačky prstov
  sl: prstni odtis
  sv: fingeravtryck
  see: biometrics
  broader: biometrics

firewall:
  bg: защитна стена, файъруол, firewall
  cs: firewall, brána firewall
  da: firewall
  de: Firewall
  el: τείχος προστασίας, firewall
  en: firewall
  es: cortafuegos, firewall, firewalls
  et: tulemüür, firewall, firewalli
  fi: palomuuri, firewall
  fr: pare-feu, firewall, parefeu
  ga: balla dóiteáin, firewall
  hr: vatrozid, firewall
  hu: tűzfal, firewall
  it: firewall, parete tagliafuoco, firewall aziendale
  lt: ugniasienė, užkarda, firewall
  lv: ugunsmūris, firewall
  mt: firewall, ħajt tan-nar
  nl: firewall
  pl: zapora sieciowa, firewall, zapora ogniowa, ?zapora
  pt: firewall, barreira de segurança, firewalls
  ro: paravan de protecție, firewall, firewall-uri
  sk: firewall, brána firewall
  sl: požarni zid, firewall, požarni zidovi
  sv: brandvägg, firewall
  see: network security, web application firewall, DDoS protection, security solution
  broader: network security
  see cs: UTM
  see pl: UTM
  see sk: UTM

web application firewall:
  bg: web application firewall, WAF
  cs: web application firewall, WAF
  da: web application firewall, WAF
  de: web application firewall, WAF
  el: web application firewall, WAF
  en: web application firewall, WAF
  es: web application firewall, WAF
  et: web application firewall, WAF
  fi: web application firewall, WAF
  fr: web application firewall, WAF, pare-feu applicatif
  ga: web application firewall, WAF
  hr: web application firewall, WAF
  hu: web application firewall, WAF
  it: web application firewall, WAF
  lt: web application firewall, WAF
  lv: web application firewall, WAF
  mt: web application firewall, WAF
  nl: web application firewall, WAF
  pl: web application firewall, WAF
  pt: web application firewall, WAF
  ro: web application firewall, WAF
  sk: web application firewall, WAF
  sl: web application firewall, WAF
  sv: web application firewall, WAF
  see: firewall, web security, DDoS protection
  broader: firewall

network security:
  bg: мрежова сигурност, сигурност на мрежата
  cs: zabezpečení sítě, síťová bezpečnost
  da: netværkssikkerhed, netsikkerhed
  de: Netzwerksicherheit, Netzsicherheit
  el: ασφάλεια δικτύου, ασφάλεια δικτύων
  en: network security
  es: seguridad de red, seguridad de redes
  et: võrguturve, võrgu turvalisus, võrguturbe
  fi: verkkoturvallisuus, verkon tietoturva, verkkoturvallisuuden
  fr: sécurité réseau, sécurité des réseaux, sécuriser le réseau
  ga: slándáil líonra
  hr: mrežna sigurnost, sigurnost mreže
  hu: hálózatbiztonság, hálózati biztonság
  it: sicurezza di rete, sicurezza delle reti
  lt: tinklo saugumas, tinklų saugumas
  lv: tīkla drošība, tīklu drošība
  mt: sigurtà tan-network, sigurtà tan-netwerks
  nl: netwerkbeveiliging
  pl: bezpieczeństwo sieci, bezpieczeństwo sieciowe, zabezpieczenie sieci
  pt: segurança de rede, segurança das redes
  ro: securitatea rețelei, securitatea rețelelor
  sk: sieťová bezpečnosť, bezpečnosť siete
  sl: varnost omrežja, omrežna varnost
  sv: nätverkssäkerhet, nätsäkerhet
  see: cybersecurity, firewall, virtual private network, intrusion detection
  broader: cybersecurity

cloud security:
  bg: сигурност в облака, облачна сигурност
  cs: zabezpečení cloudu, cloudová bezpečnost
  da: cloudsikkerhed, skysikkerhed
  de: Cloud-Sicherheit, Cloudsicherheit
  el: ασφάλεια υπολογιστικού νέφους, ασφάλεια cloud
  en: cloud security
  es: seguridad en la nube
  et: pilveturve, pilveturvalisus, pilveturbe
  fi: pilviturvallisuus, pilven tietoturva, pilviturvallisuuden
  fr: sécurité du cloud, sécurité de l'informatique en nuage
  ga: néalshlándáil, slándáil néalríomhaireachta, néalshlándála
  hr: sigurnost oblaka, sigurnost u oblaku
  hu: felhőbiztonság
  it: sicurezza del cloud, sicurezza cloud
  lt: debesijos saugumas, debesijos sauga
  lv: mākoņdrošība, mākoņpakalpojumu drošība
  mt: sigurtà tal-cloud
  nl: cloudbeveiliging
  pl: bezpieczeństwo chmury, bezpieczeństwo w chmurze
  pt: segurança na nuvem, segurança cloud
  ro: securitate în cloud, securitatea cloudului
  sk: bezpečnosť cloudu, cloudová bezpečnosť
  sl: varnost v oblaku, varnost oblaka
  sv: molnsäkerhet
  see: cybersecurity, cloud computing, confidential computing
  broader: cybersecurity

email security:
  bg: защита на електронната поща
  cs: zabezpečení e-mailu
  da: e-mailsikkerhed
  de: E-Mail-Sicherheit
  el: ασφάλεια ηλεκτρονικού ταχυδρομείου
  en: email security
  es: seguridad del correo electrónico
  et: e-posti turvalisus
  fi: sähköpostin tietoturva
  fr: sécurité de la messagerie
  ga: slándáil ríomhphoist
  hr: sigurnost e-pošte
  hu: e-mail biztonság
  it: sicurezza della posta elettronica
  lt: el. pašto saugumas
  lv: e-pasta drošība
  mt: sigurtà tal-email
  nl: e-mailbeveiliging
  pl: bezpieczeństwo poczty elektronicznej
  pt: segurança de correio eletrónico
  ro: securitatea e-mailului
  sk: zabezpečenie e-mailu
  sl: varnost e-pošte
  sv: e-postsäkerhet
  see: phishing, email, spam, spam filter
  see et: rämpsposti
  broader: cybersecurity

spam:
  bg: спам, нежелана поща
  cs: spam, nevyžádaná pošta
  da: spam, spammail, uønsket mail, junkmail
  de: Spam, Spam-Mails
  el: ανεπιθύμητη αλληλογραφία, spam
  en: spam, junk mail
  es: correo no deseado, spam, correo basura
  et: rämpspost, spämm, spam
  fi: roskaposti, spam, roskapostit
  fr: pourriel, spam, indésirables
  ga: turscar, spam
  hr: neželjena pošta, spam
  hu: levélszemét, spam, kéretlen levél
  it: spam, posta indesiderata
  lt: brukalas, spam, šlamštas
  lv: surogātpasts, spams, mēstules
  mt: spam
  nl: spam, spammail, ongewenste mail
  pl: spam, niechciane maile
  pt: spam, correio não solicitado
  ro: spam, spamuri, mesaje nedorite
  sk: spam, nevyžiadaná pošta
  sl: neželena pošta, spam
  sv: skräppost, spam, skräpmejl
  see: email security, spam filter

spam filter:
  bg: спам филтър, антиспам
  cs: antispam, spam filtr
  da: spamfilter, spamfiltre
  de: Spamfilter, Spamschutz
  el: φίλτρο ανεπιθύμητων
  en: spam filter, anti-spam, antispam
  es: filtro antispam, antispam
  et: rämpspostifilter
  fi: roskapostisuodatin, roskapostisuodattimen
  fr: antispam, anti-spam, filtre antispam
  ga: scagaire turscair
  hr: filtar neželjene pošte, antispam
  hu: spamszűrő
  it: antispam, anti spam, filtro antispam
  lt: brukalo filtras
  lv: surogātpasta filtrs
  mt: filtru tal-ispam
  nl: spamfilter
  pl: filtr antyspamowy, antyspam, filtr spamu
  pt: antispam, anti-spam
  ro: filtru antispam, antispam
  sk: antispam, spam filter
  sl: filter neželene pošte, antispam
  sv: skräppostfilter, spamfilter
  see: email security, spam
  broader: email security

endpoint security:
  bg: защита на крайни устройства, защита на компютър
  cs: ochrana koncových zařízení, zabezpečení koncových bodů, ochrana počítače
  da: endpointsikkerhed, enhedssikkerhed
  de: Endpoint-Security, Endgeräteschutz, Endpunktsicherheit
  el: προστασία τερματικών συσκευών, ασφάλεια τερματικών
  en: endpoint security, endpoint protection
  es: seguridad de dispositivos, protección de endpoints, seguridad del puesto de trabajo, protección de equipos
  et: lõppseadmete turve, lõppseadmete kaitse, lõppseadmete turbe
  fi: päätelaitteiden suojaus, päätelaiteturvallisuus, päätelaiteturvallisuuden
  fr: sécurité des terminaux, protection des terminaux
  ga: slándáil críochphointí
  hr: zaštita krajnjih uređaja, zaštita krajnjih točaka, zaštita računala
  hu: végpontvédelem, végpontbiztonság, végpontvédelmi
  it: sicurezza degli endpoint, protezione dei dispositivi, sicurezza dispositivi
  lt: galinių įrenginių apsauga
  lv: galiekārtu aizsardzība, galapunktu drošība
  mt: sigurtà tal-apparat
  nl: endpointbeveiliging, apparaatbeveiliging
  pl: ochrona punktów końcowych, ochrona urządzeń końcowych, ochrona komputera
  pt: segurança de dispositivos, proteção de terminais, proteção de computadores
  ro: securitatea dispozitivelor, protecția dispozitivelor finale, protecție calculatoare
  sk: ochrana koncových zariadení, zabezpečenie koncových bodov, ochrana počítača
  sl: zaščita končnih naprav, varnost končnih točk, zaščita računalnika
  sv: klientskydd, slutpunktsskydd, enhetssäkerhet
  see: antivirus, cybersecurity, endpoint detection and response, mobile device management
  broader: cybersecurity

endpoint detection and response:
  bg: endpoint detection and response, ?EDR
  cs: endpoint detection and response, ?EDR
  da: endpoint detection and response, ?EDR
  de: endpoint detection and response, ?EDR
  el: endpoint detection and response, ?EDR
  en: endpoint detection and response, ?EDR
  es: endpoint detection and response, ?EDR
  et: endpoint detection and response, ?EDR
  fi: endpoint detection and response, ?EDR
  fr: endpoint detection and response, ?EDR
  ga: endpoint detection and response, ?EDR
  hr: endpoint detection and response, ?EDR
  hu: endpoint detection and response, ?EDR
  it: endpoint detection and response, ?EDR
  lt: endpoint detection and response, ?EDR
  lv: endpoint detection and response, ?EDR
  mt: endpoint detection and response, ?EDR
  nl: endpoint detection and response, ?EDR
  pl: endpoint detection and response, ?EDR
  pt: endpoint detection and response, ?EDR
  ro: endpoint detection and response, ?EDR
  sk: endpoint detection and response, ?EDR
  sl: endpoint detection and response, ?EDR
  sv: endpoint detection and response, ?EDR
  see: endpoint security, intrusion detection, emergency radio, security monitoring
  broader: endpoint security

antivirus:
  bg: антивирус, антивирусна програма, антивирусна защита, антивирусен, антивирусни
  cs: antivir, antivirový program, antivirová ochrana, antivirus, antivirový
  da: antivirus, antivirusprogram, virusbeskyttelse, virusprogram, virusscanner
  de: Virenschutz, Antivirus, Virenscanner, Antivirenprogramm, Virenschutzprogramm, Antivirensoftware, Virenscan
  el: πρόγραμμα προστασίας από ιούς, λογισμικό κατά των ιών, antivirus, αντιιικό, αντιικό, προστασία από ιούς
  en: antivirus, virus scanner, virus protection, anti-malware, anti-virus
  es: antivirus, programa antivirus, anti virus
  et: viirusetõrje, viirusetõrjeprogramm, antiviirus, viirusekaitse
  fi: virustorjunta, virustorjuntaohjelma, virusturva, antivirus, virustarkistus, antiviruksen
  fr: antivirus, logiciel antivirus, anti-virus
  ga: frithvíreas, bogearraí frithvíreas, antaivíreas, frithvíris, antaivíris
  hr: antivirus, antivirusni program, antivirusna zaštita, zaštita od virusa
  hu: vírusirtó, víruskereső, vírusvédelem, antivírus, vírusirtó program, vírusvédelmi
  it: antivirus, programma antivirus, anti-virus
  lt: antivirusinė programa, antivirusas, antivirusinė, apsauga nuo virusų
  lv: antivīruss, pretvīrusu programma
  mt: antivirus, anti-virus, protezzjoni kontra viruses
  nl: antivirus, virusscanner, virusbescherming, antivirussoftware, virusscan, antivirusprogramma
  pl: antywirus, program antywirusowy, ochrona antywirusowa
  pt: antivírus, programa antivírus, anti-vírus
  ro: antivirus, program antivirus
  sk: antivírus, antivírusový program, antivir
  sl: protivirusni program, protivirusna zaščita, antivirus, antivirusni program, protivirusni
  sv: antivirus, virusskydd, antivirusprogram, virusprogram, antivirusprogrammet, viruskontroll
  see: malware, endpoint security, computer virus, security solution
  broader: endpoint security
  see fi: F-Secure

malware:
  bg: зловреден софтуер, злонамерен софтуер, malware
  cs: malware, škodlivý software
  da: malware, skadelig software
  de: Schadsoftware, Malware, Schadprogramm
  el: κακόβουλο λογισμικό, malware
  en: malware, malicious software
  es: programa malicioso, malware, software malicioso
  et: pahavara, kurivara
  fi: haittaohjelma, malware
  fr: logiciel malveillant, maliciel, malware
  ga: bogearraí mailíseacha, mailísí
  hr: zlonamjerni softver, zloćudni softver, malware
  hu: rosszindulatú szoftver, kártevő szoftver, malware
  it: malware, software dannoso, software malevolo
  lt: kenkimo programa, kenkėjiška programa
  lv: ļaunprogrammatūra, ļaunatūra
  mt: malware, softwer malizzjuż
  nl: malware, schadelijke software
  pl: złośliwe oprogramowanie, malware
  pt: programa malicioso, malware, software malicioso
  ro: malware, program malițios
  sk: škodlivý softvér, malvér, malware
  sl: zlonamerna programska oprema, zlonamerna koda, malware
  sv: skadlig programvara, skadlig kod, sabotageprogram, malware
  see: ransomware, antivirus, cyberattack, computer virus, trojan, botnet
  broader: cyber threat
  see hu: kártevő
  see mt: softwer malizzjuż virus

computer virus:
  bg: компютърен вирус, вирус в компютъра
  cs: počítačový virus, viry v počítači, zavirovaný počítač
  da: computervirus, virus på computer
  de: Computervirus, Computerviren
  el: ιός υπολογιστών
  en: computer virus
  es: virus informático, virus de ordenador
  et: arvutiviirus
  fi: tietokonevirus, virus tietokoneessa, tietokoneviruksen
  fr: virus informatique
  ga: víreas ríomhaire, víris ríomhaire
  hr: računalni virus, virus na računalu
  hu: számítógépes vírus, vírus a gépen
  it: virus informatico, virus computer
  lt: kompiuterių virusas, virusai kompiuteryje
  lv: datorvīruss, vīruss datorā
  mt: virus tal-kompjuter, viruses tal-kompjuter
  nl: computervirus, virussen op computer, virus computer
  pl: wirus komputerowy, wirus w komputerze
  pt: vírus informático, vírus no computador
  ro: virus informatic, virus calculator
  sk: počítačový vírus, vírus v počítači
  sl: računalniški virus, virus v računalniku, virusi na računalniku
  sv: datavirus, datorvirus
  see: malware, antivirus, trojan
  broader: malware

trojan:
  bg: троянец, троянци
  cs: trojan
  da: trojansk hest, trojaner
  de: Trojaner
  el: trojan
  en: trojan
  es: troyano
  et: troojalane, troojalase
  fi: troijalainen, troijalaisen
  fr: cheval de Troie
  ga: capall Traíoch
  hr: trojanac, trojanca
  hu: trójai
  it: trojan
  lt: Trojos arklys
  lv: trojietis
  mt: trojan
  nl: trojan
  pl: trojan
  pt: trojan
  ro: troian
  sk: trojan
  sl: trojanec
  sv: trojan
  see: malware, computer virus
  broader: malware

ransomware:
  bg: софтуер за откуп, рансъмуер, криптовирус, ransomware
  cs: ransomware, vyděračský software
  da: ransomware, afpresningssoftware
  de: Ransomware, Erpressungstrojaner, Erpressersoftware, Verschlüsselungstrojaner
  el: λυτρισμικό, ransomware
  en: ransomware, ransom attack
  es: ransomware, programa de secuestro, secuestro de datos
  et: lunavara, ransomware
  fi: kiristysohjelma, kiristyshaittaohjelma, ransomware, lunnasohjelma
  fr: rançongiciel, ransomware
  ga: bogearraí éirice, ransomware
  hr: ucjenjivački softver, ransomware
  hu: zsarolóvírus, zsarolóprogram, ransomware, zsarolóprogramok
  it: ransomware, virus del riscatto
  lt: išpirkos reikalaujanti programa, išpirkos virusas, ransomware
  lv: izspiedējvīruss, šifrējošais izspiedējvīruss, ransomware, izspiedējprogrammatūra
  mt: ransomware
  nl: ransomware, gijzelsoftware
  pl: ransomware, oprogramowanie wymuszające okup
  pt: ransomware, programa de resgate, sequestro de dados
  ro: ransomware, program de răscumpărare
  sk: ransomvér, vydieračský softvér, ransomware
  sl: izsiljevalska programska oprema, izsiljevalski virus, ransomware
  sv: utpressningsprogram, gisslanprogram, ransomware, utpressningsvirus
  see: malware, cyberattack, immutable backup, backup
  broader: malware
  see bg: заключени файлове, откуп
  see cs: výkupné, zašifrované soubory
  see da: løsesum, løsepenge
  see de: Lösegeldforderung, Lösegeld
  see en: ransom, data held hostage
  see es: rescate de datos
  see fi: lunnaat
  see fr: rançon informatique
  see hr: otkupnina, zaključane datoteke
  see hu: váltságdíj
  see it: riscatto informatico, ransom
  see nl: losgeld, gegijzelde bestanden
  see pl: zaszyfrowane pliki, okup
  see pt: resgate de dados
  see ro: date blocate, răscumpărare date
  see sk: výkupné
  see sl: odkupnina
  see sv: lösensumma

phishing:
  bg: фишинг, phishing, фалшив имейл
  cs: phishing, podvodný e-mail
  da: phishing, svindelmail, falsk mail, phishingmail
  de: Phishing, Phishing-Mail, gefälschte Mails
  el: ηλεκτρονικό ψάρεμα, phishing, ψεύτικα email, απάτη μέσω email
  en: phishing, phishing email, fake email, suspicious email
  es: phishing, correo fraudulento, correo falso
  et: õngitsuskiri, andmepüük, õngitsemine, phishing, õngitsuskirjad, petukiri, õngitsemise
  fi: tietojenkalastelu, kalasteluviesti, huijausviesti, phishing, huijaussähköposti, kalasteluviestit
  fr: hameçonnage, phishing, mail frauduleux, tentative d'hameçonnage
  ga: fioscaireacht, phishing, ríomhphoist bhréige
  hr: phishing, mrežna krađa identiteta, lažni mail
  hu: adathalászat, adathalász, adathalász levél, phishing, adathalász e-mail, adathalászati
  it: phishing, email truffa, mail truffa, truffa via email
  lt: duomenų viliojimas, fišingas, sukčiavimo laiškas, phishing, apgaulingi laiškai
  lv: pikšķerēšana, phishing, krāpnieciski e-pasti, krāpnieciska vēstule
  mt: phishing, emails foloz
  nl: phishing, phishingmail, valse mail, nepmail
  pl: phishing, wyłudzanie danych, fałszywy e-mail
  pt: phishing, mensagem fraudulenta, email falso, emails fraudulentos
  ro: phishing, înșelăciune electronică, email fals, mail fals
  sk: phishing, podvodný e-mail
  sl: lažno predstavljanje, phishing, ribarjenje podatkov, lažna e-pošta
  sv: nätfiske, phishing, bluffmejl, nätfiskemejl
  see: online fraud, email security, identity theft, social engineering, security awareness training
  broader: social engineering
  see bg: фалшиви съобщения
  see da: falske sms'er
  see es: suplantación de identidad
  see mt: messaġġ falz
  see pl: wyłudzenie
  see ro: mesaje false, SMS-uri false

social engineering:
  bg: социално инженерство
  cs: sociální inženýrství
  da: social engineering
  de: Social Engineering
  el: κοινωνική μηχανική
  en: social engineering
  es: ingeniería social
  et: sotsiaalne manipulatsioon
  fi: sosiaalinen manipulointi
  fr: ingénierie sociale
  ga: innealtóireacht shóisialta
  hr: socijalni inženjering
  hu: pszichológiai manipuláció
  it: ingegneria sociale
  lt: socialinė inžinerija
  lv: sociālā inženierija
  mt: inġinerija soċjali
  nl: social engineering
  pl: socjotechnika
  pt: engenharia social
  ro: inginerie socială
  sk: sociálne inžinierstvo
  sl: socialni inženiring
  sv: social manipulation
  see: phishing, online fraud

cyberattack:
  bg: кибератака, хакерска атака, хакване
  cs: kybernetický útok, kyberútok, hackerský útok, útok hackerů
  da: cyberangreb, hackerangreb, it-angreb
  de: Cyberangriff, Hackerangriff, Cyberattacke, gehackt
  el: κυβερνοεπίθεση, επίθεση χάκερ, χακάρισμα
  en: cyberattack, cyber attack, hacking
  es: ciberataque, ataque informático, ataque hacker, hackeo, hackeado, hacking
  et: küberrünnak, küberrünne, küberründed, häkkimine, häkkimise
  fi: kyberhyökkäys, tietomurto, hakkerointi, kyberhyökkäykset, tietomurrot, hyökkäys verkossa, hakkeroinnin, hakkeroida
  fr: cyberattaque, attaque informatique, piratage, piraté, piratage informatique, hacking
  ga: cibirionsaí, cibearionsaí, haiceáil, ionsaí haicéirí, cibearionsaithe, haiceála
  hr: kibernapad, kibernetički napad, hakerski napad, hakirani, cyber napad
  hu: kibertámadás, hackertámadás, feltörték, hackelés, feltörés, hackelni
  it: attacco informatico, attacco hacker, ciberattacco, cyberattacco, hacking, hackeraggio
  lt: kibernetinė ataka, kibernetinis išpuolis, kiberataka, įsilaužimas, hakerių ataka
  lv: kiberuzbrukums, hakeru uzbrukums, uzlauzts
  mt: attakk ċibernetiku, ċiberattakk, attakk ċiber, attakki ċibernetiċi, hacking
  nl: cyberaanval, hackaanval, gehackt, hack, cyberaanvallen, hackaanvallen
  pl: cyberatak, atak hakerski
  pt: ciberataque, ataque informático, ataque hacker, ataque cibernético, hacking
  ro: atac cibernetic, atac informatic, atacuri cibernetice, atacuri informatice, hackuit, hacking
  sk: kybernetický útok, kyberútok, hackerský útok, útok hackerov
  sl: kibernetski napad, hekerski napad, napad hekerjev
  sv: cyberattack, cyberangrepp, dataintrång, hackerattack, it-attack
  see: cybersecurity, malware, denial-of-service attack, cybercrime, hacker, cyber threat, security monitoring, security operations centre
  see en: hacked account
  see pl: atak, atak na firmę
  see ro: spart contul
  see sv: intrång

hacker:
  bg: хакер, хакерски
  cs: hacker, hackerský
  da: hacker
  de: Hacker
  el: χάκερ, χάκερς, hacker
  en: hacker
  es: pirata informático, hacker, hackers
  et: häkker
  fi: hakkeri
  fr: pirate informatique, hacker, hackeur, hackers
  ga: haicéir, haicéirí
  hr: haker, hakerski
  hu: hacker, hekker
  it: pirata informatico, hacker
  lt: programišius, įsilaužėlis, hakeris, hakeriai
  lv: hakeris
  mt: hacker, hackers
  nl: hacker
  pl: haker, hakerzy, hakerski, hakerskiego
  pt: pirata informático, hacker, hackers
  ro: hacker
  sk: hacker, hackerský
  sl: heker, hekerji, hacker, hekerski
  sv: hackare, hacker, hackers
  see: cyberattack, penetration test, ethical hacker
  see bg: хакнат профил
  see cs: hacknutý účet
  see hr: hakiran račun
  see pl: włamanie na konto
  see ro: spărgător de coduri
  see sl: vdor v račun

denial-of-service attack:
  bg: отказ от услуга, DDoS атака, DDoS
  cs: útok DDoS, odepření služby, DDoS, DDoS útok
  da: overbelastningsangreb, DDoS-angreb, DDoS
  de: Überlastungsangriff, DDoS-Angriff, DDoS
  el: επίθεση άρνησης υπηρεσίας, DDoS, επίθεση DDoS
  en: denial-of-service attack, DDoS, denial of service, DDoS attack
  es: ataque de denegación de servicio, DDoS, ataque DDoS
  et: ummistusrünnak, teenusetõkestusrünne, DDoS
  fi: palvelunestohyökkäys, DDoS, DDoS-hyökkäys, palvelunestohyökkäyksen
  fr: attaque par déni de service, DDoS, attaque DDoS
  ga: ionsaí diúltaithe seirbhíse, DDoS
  hr: napad uskraćivanjem usluge, DDoS napad, DDoS
  hu: túlterheléses támadás, szolgáltatásmegtagadás, DDoS, DDoS-támadás
  it: attacco denial of service, DDoS, attacco DDoS
  lt: paslaugos trikdymo ataka, DDoS ataka, DDoS
  lv: pakalpojumatteices uzbrukums, DDoS uzbrukums, DDoS
  mt: attakk ta' ċaħda ta' servizz, DDoS
  nl: DDoS-aanval, DDoS
  pl: atak DDoS, odmowa usługi, DDoS
  pt: ataque de negação de serviço, DDoS, ataque DDoS
  ro: atac de refuzare a serviciului, DDoS, atac DDoS, atacuri DDoS
  sk: útok DDoS, odmietnutie služby, DDoS, DDoS útok
  sl: napad z onemogočanjem storitve, napad DDoS, DDoS
  sv: överbelastningsattack, DDoS-attack, DDoS
  see: cyberattack, network security, DDoS protection, botnet
  broader: cyberattack

DDoS protection:
  bg: защита от DDoS
  cs: ochrana proti DDoS
  da: DDoS-beskyttelse
  de: DDoS-Schutz
  el: προστασία DDoS
  en: DDoS protection, DDoS mitigation, anti-DDoS
  es: protección DDoS, anti-DDoS
  et: DDoS-kaitse
  fi: DDoS-suojaus
  fr: protection anti-DDoS, anti-DDoS
  ga: cosaint DDoS
  hr: DDoS zaštita
  hu: DDoS-védelem
  it: protezione DDoS
  lt: DDoS apsauga
  lv: DDoS aizsardzība
  mt: protezzjoni DDoS
  nl: DDoS-bescherming
  pl: ochrona przed DDoS
  pt: proteção DDoS, anti-DDoS
  ro: protecție DDoS
  sk: ochrana pred DDoS
  sl: zaščita pred DDoS
  sv: DDoS-skydd
  see: denial-of-service attack, web application firewall, firewall
  broader: network security

cybercrime:
  bg: киберпрестъпност, компютърни престъпления, компютърно престъпление
  cs: kyberkriminalita, kybernetická kriminalita, počítačová kriminalita, kybernetický zločin
  da: it-kriminalitet, cyberkriminalitet
  de: Cyberkriminalität, Cybercrime, Computerkriminalität
  el: κυβερνοέγκλημα, ηλεκτρονικό έγκλημα
  en: cybercrime, computer crime
  es: ciberdelincuencia, ciberdelito, delito informático
  et: küberkuritegevus, arvutikuritegevus
  fi: kyberrikollisuus, tietoverkkorikos, kyberrikollisuuden, tietoverkkorikoksen, verkkorikollisuus
  fr: cybercriminalité, cybercrime
  ga: cibearchoireacht, cibirchoireacht
  hr: kibernetički kriminal, kiberkriminalitet, računalni kriminal, cyber kriminal
  hu: kiberbűnözés, számítógépes bűnözés
  it: criminalità informatica, cibercriminalità, reato informatico
  lt: kibernetiniai nusikaltimai, elektroniniai nusikaltimai
  lv: kibernoziegumi, kibernoziedzība
  mt: ċiberkriminalità, kriminalità ċibernetika
  nl: cybercriminaliteit, computercriminaliteit
  pl: cyberprzestępczość, przestępczość komputerowa, przestępstwo internetowe
  pt: cibercrime, cibercriminalidade, crime informático, crime cibernético
  ro: criminalitate informatică, infracțiuni informatice
  sk: počítačová kriminalita, kyberkriminalita, kybernetická kriminalita, kybernetický zločin
  sl: kibernetska kriminaliteta, računalniška kriminaliteta, spletni kriminal
  sv: it-brottslighet, cyberbrott, cyberbrottslighet
  see: cyberattack, crime, online fraud, digital forensics
  broader: crime
  see el: Δίωξη Ηλεκτρονικού Εγκλήματος

online fraud:
  bg: онлайн измама, интернет измама, измама в интернет
  cs: internetový podvod, podvody na internetu
  da: onlinesvindel, internetsvindel, netsvindel, snydt på nettet, svindel på nettet
  de: Online-Betrug, Internetbetrug, Betrug im Internet
  el: διαδικτυακή απάτη, ηλεκτρονική απάτη, απάτη στο ίντερνετ
  en: online fraud, internet scam, online scam
  es: fraude en línea, estafa por internet, ciberestafa, estafas online, timo por internet, fraude online
  et: internetipettus, netipettus, küberkelmus, internetikelmus, internetipettused
  fi: verkkohuijaus, nettihuijaus, nettipetos, nettihuijaukset, verkkohuijauksen
  fr: fraude en ligne, arnaque sur internet, escroquerie en ligne, arnaque en ligne, fraude internet
  ga: calaois ar líne, camscéim ar líne
  hr: internetska prijevara, prijevara na internetu, internet prijevara
  hu: online csalás, internetes csalás, netes csalás, internetes átverés
  it: frode online, truffa online, truffa su internet
  lt: sukčiavimas internete, internetinis sukčiavimas, sukčiai internete, apgaulė internete
  lv: krāpšana internetā, interneta krāpšana, krāpnieki internetā
  mt: frodi online, frodi onlajn
  nl: internetfraude, online oplichting, internetoplichting
  pl: oszustwo internetowe, oszustwo online, oszust internetowy
  pt: fraude em linha, burla online, golpe na internet, burla na internet, fraude online, golpe online
  ro: fraudă online, înșelătorie online, înșelătorii online, țepe online, înșelat pe internet, țeapă online
  sk: internetový podvod, online podvod, podvody na internete
  sl: spletna prevara, spletna goljufija
  sv: nätbedrägeri, internetbedrägeri, bedrägeri på nätet
  see: fraud, phishing, cybercrime, social engineering
  broader: cybercrime
  see cs: podvodné stránky, podvodných stránek
  see en: scam, scammers
  see et: petuskeem, petukõne
  see fi: huijauskauppa
  see fr: arnaque
  see ga: camscéimeanna, scam, caimiléireacht
  see lt: telefoniniai sukčiai
  see lv: telefonkrāpnieki, krāpnieciski zvani
  see mt: scam, scams, truffa
  see nl: WhatsApp-fraude, bankhelpdeskfraude
  see pt: burla MB Way
  see sl: lažna trgovina
  see sv: bluffmakare, falsk webbutik

fraud detection:
  bg: разкриване на измами
  cs: odhalování podvodů
  da: svindeldetektion
  de: Betrugserkennung
  el: ανίχνευση απάτης
  en: fraud detection
  es: detección de fraude
  et: pettuste avastamine, pettuste avastamise
  fi: petosten tunnistaminen
  fr: détection de fraude
  ga: brath calaoise
  hr: otkrivanje prijevara
  hu: csalásfelderítés
  it: rilevamento delle frodi
  lt: sukčiavimo nustatymas
  lv: krāpšanas atklāšana
  mt: sejbien tal-frodi
  nl: fraudedetectie
  pl: wykrywanie oszustw, wykrywanie nadużyć
  pt: deteção de fraude
  ro: detectarea fraudelor
  sk: odhaľovanie podvodov
  sl: odkrivanje goljufij
  sv: bedrägeridetektering
  see: fraud, anomaly detection, fraud prevention

fraud prevention:
  bg: предотвратяване на измами
  cs: prevence podvodů
  da: svindelforebyggelse
  de: Betrugsprävention
  el: πρόληψη απάτης
  en: fraud prevention
  es: prevención del fraude
  et: pettuste ennetamine, pettuste ennetamise
  fi: petosten torjunta
  fr: lutte contre la fraude
  ga: cosc calaoise
  hr: sprječavanje prijevara
  hu: csalásmegelőzés
  it: prevenzione delle frodi, antifrode
  lt: sukčiavimo prevencija
  lv: krāpšanas novēršana
  mt: prevenzjoni tal-frodi
  nl: fraudepreventie, fraudebestrijding
  pl: zapobieganie oszustwom
  pt: prevenção de fraude
  ro: prevenirea fraudei
  sk: prevencia podvodov
  sl: preprečevanje goljufij
  sv: bedrägeribekämpning
  see: fraud detection, fraud

identity theft:
  bg: кражба на самоличност, открадната самоличност
  cs: krádež identity, ukradená identita
  da: identitetstyveri
  de: Identitätsdiebstahl, Identitätsmissbrauch
  el: κλοπή ταυτότητας, υποκλοπή ταυτότητας
  en: identity theft, identity fraud, stolen identity
  es: robo de identidad, usurpación de identidad, suplantar identidad
  et: identiteedivargus
  fi: identiteettivarkaus, identiteettivarkauksen
  fr: usurpation d'identité, vol d'identité, identité volée, usurpé
  ga: goid aitheantais
  hr: krađa identiteta, ukraden identitet
  hu: személyazonosság-lopás, identitáslopás
  it: furto di identità, furto d'identità, identità rubata
  lt: tapatybės vagystė
  lv: identitātes zādzība
  mt: serq tal-identità
  nl: identiteitsdiefstal, identiteitsfraude
  pl: kradzież tożsamości
  pt: roubo de identidade, usurpação de identidade, identidade roubada
  ro: furt de identitate, identitate furată
  sk: krádež identity, ukradnutá identita
  sl: kraja identitete, ukradena identiteta
  sv: identitetsstöld, id-kapning, identitetskapning
  see: phishing, data breach
  see cs: zneužití údajů
  see es: robo de datos personales
  see pl: kradzież danych osobowych, zastrzec PESEL
  see pt: roubo de dados pessoais
  see ro: furt de date personale
  broader: fraud

data breach:
  bg: изтичане на данни, нарушение на сигурността на данните, теч на данни, изтекли данни
  cs: únik dat, únik osobních údajů
  da: databrud, datalæk, lækkede data, datalækage
  de: Datenpanne, Datenleck, Datenschutzverletzung
  el: διαρροή δεδομένων, παραβίαση δεδομένων
  en: data breach, data leak, personal data breach, leaked data
  es: violación de datos, filtración de datos, brecha de seguridad, fuga de datos, ?filtración
  et: andmeleke, andmelekked, isikuandmetega seotud rikkumine, lekkinud andmed
  fi: tietovuoto, tietoturvaloukkaus, tietovuodot, vuotaneet tiedot, tietoturvaloukkauksen
  fr: violation de données, fuite de données
  ga: sárú sonraí, sceitheadh sonraí, sáruithe sonraí
  hr: povreda podataka, curenje podataka
  hu: adatszivárgás, adatvédelmi incidens, kiszivárgott adatok
  it: violazione dei dati, fuga di dati, data breach, databreach
  lt: duomenų nutekėjimas, duomenų saugumo pažeidimas, duomenų nutekinimas, nutekėję duomenys
  lv: datu noplūde, datu aizsardzības pārkāpums, datu noplūžu
  mt: ksur tad-data, tnixxija ta' data, data breach
  nl: datalek, gegevenslek, gelekte gegevens
  pl: wyciek danych, naruszenie ochrony danych
  pt: violação de dados, fuga de dados, vazamento de dados
  ro: încălcarea securității datelor, scurgere de date, scurgeri de date
  sk: únik údajov, únik dát, porušenie ochrany údajov
  sl: kršitev varstva podatkov, uhajanje podatkov, odtekanje podatkov, vdor v podatke
  sv: dataläcka, personuppgiftsincident, dataläckage, läckta uppgifter
  see: data protection, security incident, cyberattack, data theft
  see pl: wyciek
  see sl: odtekanje
  broader: security incident

data theft:
  bg: кражба на данни, откраднати данни
  cs: krádež dat, ukradená data
  da: datatyveri, stjålne data
  de: Datendiebstahl, gestohlene Daten
  el: κλοπή δεδομένων
  en: data theft, stolen data
  es: robo de datos, datos robados
  et: andmevargus
  fi: tietovarkaus, varastetut tiedot
  fr: vol de données, données volées
  ga: goid sonraí
  hr: krađa podataka, ukradeni podaci
  hu: adatlopás, ellopott adatok
  it: furto di dati, dati rubati
  lt: duomenų vagystė
  lv: datu zādzība
  mt: serq ta' data
  nl: datadiefstal, gestolen gegevens
  pl: kradzież danych
  pt: roubo de dados, dados roubados
  ro: furt de date, date furate
  sk: krádež údajov, ukradnuté údaje
  sl: kraja podatkov, ukradeni podatki
  sv: datastöld, stulna uppgifter
  see: data breach, cybercrime
  broader: cybercrime

data loss prevention:
  bg: предотвратяване на загуба на данни, DLP
  cs: ochrana před únikem dat, prevence ztráty dat, DLP
  da: forebyggelse af datatab, DLP
  de: Schutz vor Datenverlust, DLP
  el: πρόληψη απώλειας δεδομένων, DLP
  en: data loss prevention, DLP
  es: prevención de pérdida de datos, DLP
  et: andmelekke tõkestus, DLP
  fi: tietovuotojen esto, DLP
  fr: prévention des pertes de données, DLP
  ga: cosc ar chailliúint sonraí, DLP
  hr: sprječavanje gubitka podataka, DLP
  hu: adatszivárgás megelőzése, DLP
  it: prevenzione della perdita di dati, DLP
  lt: duomenų praradimo prevencija, DLP
  lv: datu zuduma novēršana, DLP
  mt: prevenzjoni tat-telf tad-data, DLP
  nl: preventie van gegevensverlies, DLP
  pl: ochrona przed wyciekiem danych, DLP
  pt: prevenção de perda de dados, DLP
  ro: prevenirea pierderii datelor, DLP
  sk: ochrana pred stratou dát, DLP
  sl: preprečevanje izgube podatkov, DLP
  sv: skydd mot dataförlust, DLP
  see: data security, data breach, backup, data loss
  broader: data security

data loss:
  bg: загуба на данни
  cs: ztráta dat
  da: datatab
  de: Datenverlust
  el: απώλεια δεδομένων
  en: data loss
  es: pérdida de datos
  et: andmekadu
  fi: datan menetys
  fr: perte de données
  ga: cailliúint sonraí
  hr: gubitak podataka
  hu: adatvesztés
  it: perdita di dati
  lt: duomenų praradimas
  lv: datu zudums
  mt: telf ta' data
  nl: gegevensverlies
  pl: utrata danych
  pt: perda de dados
  ro: pierderea datelor
  sk: strata dát
  sl: izguba podatkov
  sv: dataförlust
  see: data loss prevention, data recovery, backup

data erasure:
  bg: заличаване на данни, изтриване на данни, изтрия данни, изтриване на диск
  cs: bezpečné mazání dat, likvidace dat, výmaz dat, smazat data, smazání dat, vymazat disk
  da: datasletning, sletning af data, slette data, ?slette, slette harddisk
  de: Datenlöschung, Datenvernichtung, ?löschen, Daten löschen, Festplatte löschen
  el: διαγραφή δεδομένων, καταστροφή δεδομένων
  en: data erasure, secure deletion, data destruction, delete data, wipe disk, wipe data
  es: borrado seguro, borrado de datos, destrucción de datos, eliminar datos
  et: andmete kustutamine, andmete hävitamine, andmete kustutamise, andmete hävitamise
  fi: tietojen poistaminen, tietojen tuhoaminen, poistaa tiedot, tyhjentää kovalevy, tuhota tiedot
  fr: effacement des données, suppression de données, destruction de données, effacer un disque, effacement sécurisé
  ga: léirscriosadh sonraí, scriosadh sonraí
  hr: brisanje podataka, uništavanje podataka, obrisati podatke, brisanje diska
  hu: adattörlés, adatmegsemmisítés, ?törölni, merevlemez törlése
  it: cancellazione dei dati, distruzione dei dati, eliminare dati
  lt: duomenų ištrynimas, duomenų naikinimas
  lv: datu dzēšana, datu iznīcināšana
  mt: tħassir tad-data, qerda tad-data
  nl: gegevenswissing, dataverwijdering, gegevensvernietiging, ?wissen, gegevens wissen, data verwijderen, harde schijf wissen
  pl: usuwanie danych, niszczenie danych, kasowanie danych, skasować dane, usunąć dane, wymazywanie danych
  pt: eliminação de dados, apagamento de dados, destruição de dados, eliminar dados
  ro: ștergerea datelor, distrugerea datelor
  sk: vymazanie údajov, likvidácia údajov, zmazať dáta, vymazať disk, zmazanie údajov
  sl: izbris podatkov, uničenje podatkov, brisanje podatkov, izbrisati podatke, brisanje diska
  sv: radering av data, dataradering, dataförstöring, ?radera, radera data, radera hårddisk, ta bort data
  see: data security, right to erasure, document destruction
  see es: formatear disco
  see it: formattare disco
  see pt: formatar disco
  see ro: formatare disc

vulnerability:
  bg: уязвимост, уязвимости, уязвимост в сигурността
  cs: zranitelnost, bezpečnostní chyba, díra v zabezpečení, zranitelný, slabina
  da: sårbarhed, sikkerhedshul
  de: Sicherheitslücke, Schwachstelle
  el: ευπάθεια, κενό ασφαλείας, ευπάθεια λογισμικού
  en: vulnerability, security flaw, security hole
  es: vulnerabilidad, fallo de seguridad, agujero de seguridad
  et: turvanõrkus, turvaauk, haavatavus, turvanõrkused, turvaaugud
  fi: haavoittuvuus, tietoturva-aukko, haavoittuvuudet
  fr: vulnérabilité, faille de sécurité, failles
  ga: leochaileacht, leochaileacht slándála
  hr: ranjivost, sigurnosni propust
  hu: sérülékenység, biztonsági rés, sebezhetőség, biztonsági hiba
  it: vulnerabilità, falla di sicurezza, vulnerabilità informatiche, falle
  lt: pažeidžiamumas, saugumo spraga
  lv: ievainojamība, drošības ievainojamība, drošības caurums
  mt: vulnerabbiltà, vulnerabbiltajiet
  nl: kwetsbaarheid, beveiligingslek
  pl: podatność, luka w zabezpieczeniach, luka, dziura w zabezpieczeniach
  pt: vulnerabilidade, falha de segurança, brecha de segurança
  ro: vulnerabilitate, breșă de securitate, breșe de securitate
  sk: zraniteľnosť, bezpečnostná chyba, diera v zabezpečení, slabina
  sl: ranljivost, varnostna luknja, varnostna ranljivost
  sv: sårbarhet, säkerhetshål, säkerhetsbrist, säkerhetsluckor
  see: security update, vulnerability scan, cyberattack, CVE, penetration test
  see bg: пробив в сигурността
  see hr: propust

CVE:
  bg: CVE
  cs: CVE
  da: CVE
  de: CVE
  el: CVE
  en: CVE
  es: CVE
  et: CVE
  fi: CVE
  fr: CVE
  ga: CVE
  hr: CVE
  hu: CVE
  it: CVE
  lt: CVE
  lv: CVE
  mt: CVE
  nl: CVE
  pl: CVE
  pt: CVE
  ro: CVE
  sk: CVE
  sl: CVE
  sv: CVE
  see: vulnerability
  broader: vulnerability

vulnerability scan:
  bg: сканиране за уязвимости
  cs: skenování zranitelností
  da: sårbarhedsscanning
  de: Schwachstellenscan
  el: σάρωση ευπαθειών
  en: vulnerability scan, vulnerability assessment
  es: escaneo de vulnerabilidades
  et: turvanõrkuste skaneerimine
  fi: haavoittuvuusskannaus
  fr: scan de vulnérabilités
  ga: scanadh leochaileachta
  hr: skeniranje ranjivosti
  hu: sérülékenységvizsgálat
  it: scansione delle vulnerabilità, vulnerability assessment
  lt: pažeidžiamumų skenavimas
  lv: ievainojamību skenēšana
  mt: skenn tal-vulnerabbiltajiet
  nl: kwetsbaarheidsscan
  pl: skanowanie podatności
  pt: análise de vulnerabilidades
  ro: scanare de vulnerabilități
  sk: skenovanie zraniteľností
  sl: pregled ranljivosti
  sv: sårbarhetsskanning
  see: vulnerability, penetration test

security update:
  bg: актуализация на сигурността, софтуерна корекция, пач, кръпка
  cs: bezpečnostní aktualizace, záplata, patch, záplat
  da: sikkerhedsopdatering, patch, patchning
  de: Sicherheitsupdate, Patch
  el: ενημέρωση ασφαλείας, διόρθωση ασφαλείας
  en: security update, patch, security patch
  es: actualización de seguridad, parche de seguridad
  et: turvauuendus, turvapaik, turvauuendused
  fi: tietoturvapäivitys, patch, tietoturvapäivitykset, korjauspäivitys, korjauspäivityksen
  fr: mise à jour de sécurité, correctif de sécurité
  ga: nuashonrú slándála, paiste slándála
  hr: sigurnosno ažuriranje, sigurnosna zakrpa, patch
  hu: biztonsági frissítés, javítócsomag, patch
  it: aggiornamento di sicurezza, patch di sicurezza
  lt: saugumo naujinys, saugos naujinimas, pataisa
  lv: drošības atjauninājums, ielāps
  mt: aġġornament tas-sigurtà
  nl: beveiligingsupdate, patches
  pl: aktualizacja zabezpieczeń, poprawka bezpieczeństwa, łatka, poprawki, patch, łatek
  pt: atualização de segurança, correção de segurança
  ro: actualizare de securitate, corecție de securitate
  sk: bezpečnostná aktualizácia, záplata, patch
  sl: varnostna posodobitev, varnostni popravek, popravek, varnostni popravki, patch, varnostne posodobitve, popravka
  sv: säkerhetsuppdatering, säkerhetspatch, patch, patchning
  see: vulnerability, patch management, software update
  broader: software update

patch management:
  bg: управление на корекции
  cs: správa záplat
  da: patch management
  de: Patchmanagement
  el: διαχείριση ενημερώσεων κώδικα
  en: patch management
  es: gestión de parches
  et: paigahaldus
  fi: päivitysten hallinta
  fr: gestion des correctifs
  ga: bainistíocht paistí
  hr: upravljanje zakrpama
  hu: javításkezelés
  it: gestione delle patch
  lt: pataisų valdymas
  lv: ielāpu pārvaldība
  mt: patch management
  nl: patchbeheer
  pl: zarządzanie poprawkami
  pt: gestão de patches
  ro: gestionarea patch-urilor
  sk: správa záplat
  sl: upravljanje popravkov
  sv: patchhantering
  see: security update, software update

penetration test:
  bg: тест за проникване, пентест, pentest
  cs: penetrační test, penetrační testování, pentest, testování bezpečnosti
  da: penetrationstest, pentest, sikkerhedstest
  de: Penetrationstest, Pentest, Sicherheitstest
  el: δοκιμή διείσδυσης, έλεγχος διείσδυσης, penetration test, pentest
  en: penetration test, pentest, penetration testing, pen test, security test
  es: prueba de penetración, test de intrusión, pentest, pentesting, hacking ético, test de penetración
  et: läbistustest, läbistustestimine, pentest, penetratsioonitest, läbistustesti, läbistustestimise, turvatestimine
  fi: murtotestaus, tunkeutumistestaus, pentest, pentestaus, tunkeutumistesti, eettinen hakkerointi, tietoturvatestaus
  fr: test d'intrusion, test de pénétration, pentest, pen test
  ga: tástáil treáite, tástáil slándála
  hr: penetracijsko testiranje, penetracijski test, pentest, test probojnosti
  hu: behatolásvizsgálat, behatolási teszt, pentest, etikus hackelés, behatolásvizsgálatok
  it: test di penetrazione, penetration test, pentest, penetration testing, test di sicurezza
  lt: įsiskverbimo testavimas, įsilaužimo testas, pentest, įsilaužimo testavimas, saugumo testavimas
  lv: ielaušanās tests, pentests, penetrācijas tests, drošības testēšana
  mt: test ta' penetrazzjoni, pentest, penetration testing
  nl: penetratietest, pentest, pentester, beveiligingstest
  pl: test penetracyjny, testy penetracyjne, pentest, testy bezpieczeństwa
  pt: teste de penetração, teste de intrusão, pentest, hacking ético
  ro: test de penetrare, test de penetrație, pentest, hacking etic, penetration testing
  sk: penetračný test, penetračné testovanie, pentest, testovanie bezpečnosti
  sl: penetracijski test, vdorni test, pentest, varnostni test
  sv: penetrationstest, intrångstest, pentest, etisk hackning, säkerhetstest
  see: vulnerability, security audit, vulnerability scan, hacker, ethical hacker, bug bounty
  broader: security audit

intrusion detection:
  bg: откриване на проникване, IDS
  cs: detekce průniku, detekce narušení, IDS
  da: indtrængningsdetektion, indbrudsdetektion, IDS
  de: Angriffserkennung, Einbruchserkennung, IDS
  el: ανίχνευση εισβολών, IDS
  en: intrusion detection, IDS
  es: detección de intrusiones, IDS
  et: sissetungi tuvastus, ründetuvastus, IDS
  fi: tunkeutumisen havaitseminen, tunkeilijan havaitseminen, IDS
  fr: détection d'intrusion, IDS
  ga: brath ionraidh, IDS
  hr: otkrivanje upada, detekcija upada, IDS
  hu: behatolásérzékelés, behatolásészlelés, IDS
  it: rilevamento delle intrusioni, IDS
  lt: įsibrovimų aptikimas, įsilaužimų aptikimas, IDS
  lv: ielaušanās atklāšana, ielaušanās noteikšana, IDS
  mt: sejbien ta' intrużjoni, IDS
  nl: inbraakdetectie, aanvalsdetectie, IDS
  pl: wykrywanie włamań, wykrywanie intruzów, IDS
  pt: deteção de intrusões, detecção de intrusão, IDS
  ro: detectarea intruziunilor, IDS
  sk: detekcia prienikov, detekcia narušenia, IDS
  sl: zaznavanje vdorov, odkrivanje vdorov, IDS
  sv: intrångsdetektering, attackdetektering, IDS
  see: network security, security operations centre, anomaly detection, threat detection, security monitoring, endpoint detection and response
  broader: network security
  see en: intrusion prevention

security operations centre:
  bg: център за операции по сигурността, SOC
  cs: bezpečnostní dohledové centrum, SOC
  da: SOC, sikkerhedsoperationscenter
  de: Sicherheitsbetriebszentrum, Security Operations Center, SOC
  el: κέντρο επιχειρήσεων ασφαλείας, SOC, κέντρο ασφαλείας SOC
  en: security operations centre, SOC
  es: centro de operaciones de seguridad, SOC
  et: turbekeskus, SOC
  fi: tietoturvavalvomo, SOC
  fr: centre opérationnel de sécurité, SOC
  ga: lárionad oibríochtaí slándála, SOC
  hr: sigurnosno-operativni centar, SOC
  hu: biztonsági műveleti központ, SOC
  it: centro operativo di sicurezza, SOC
  lt: saugumo operacijų centras, SOC
  lv: drošības operāciju centrs, SOC
  mt: ċentru tal-operazzjonijiet tas-sigurtà, SOC
  nl: beveiligingscentrum, SOC, beveiligingscentra
  pl: centrum operacji bezpieczeństwa, SOC
  pt: centro de operações de segurança, SOC
  ro: centru de operațiuni de securitate, SOC
  sk: bezpečnostné operačné centrum, SOC
  sl: varnostno-operativni center, varnostno operativni center, SOC
  sv: säkerhetscentral, SOC
  see: security incident, intrusion detection, SIEM, security monitoring, threat intelligence, cyberattack
  broader: security monitoring

SIEM:
  bg: SIEM
  cs: SIEM
  da: SIEM
  de: SIEM
  el: SIEM
  en: SIEM
  es: SIEM
  et: SIEM
  fi: SIEM
  fr: SIEM
  ga: SIEM
  hr: SIEM
  hu: SIEM
  it: SIEM
  lt: SIEM
  lv: SIEM
  mt: SIEM
  nl: SIEM
  pl: SIEM
  pt: SIEM
  ro: SIEM
  sk: SIEM
  sl: SIEM
  sv: SIEM
  see: security operations centre, security monitoring, logging
  broader: security monitoring

security monitoring:
  bg: мониторинг на сигурността
  cs: bezpečnostní monitoring
  da: sikkerhedsovervågning
  de: Sicherheitsüberwachung
  el: παρακολούθηση ασφάλειας
  en: security monitoring
  es: monitorización de seguridad
  et: turvaseire
  fi: tietoturvavalvonta
  fr: supervision de la sécurité
  ga: monatóireacht slándála
  hr: sigurnosni nadzor
  hu: biztonsági monitorozás
  it: monitoraggio della sicurezza
  lt: saugumo stebėsena
  lv: drošības uzraudzība
  mt: monitoraġġ tas-sigurtà
  nl: beveiligingsmonitoring
  pl: monitorowanie bezpieczeństwa
  pt: monitorização de segurança
  ro: monitorizarea securității
  sk: bezpečnostný dohľad
  sl: varnostni nadzor
  sv: säkerhetsövervakning
  see: security operations centre, SIEM, IT monitoring, intrusion detection, incident response, endpoint detection and response, cyberattack

threat intelligence:
  bg: разузнаване за заплахи, информация за киберзаплахи
  cs: informace o hrozbách
  da: trusselsvurdering, trusselsefterretning
  de: Bedrohungsanalyse, Threat Intelligence
  el: πληροφορίες για απειλές, ανάλυση απειλών
  en: threat intelligence, threat analysis
  es: inteligencia de amenazas, análisis de amenazas
  et: ohuteave, ohuteadmus, ohuanalüüs, ohuanalüüsi
  fi: uhkatieto, uhkatiedustelu, uhka-analyysi, uhkatiedon
  fr: renseignement sur les menaces, analyse des menaces
  ga: faisnéis bagairtí, anailís bagairtí
  hr: obavještajni podaci o prijetnjama, analiza prijetnji
  hu: fenyegetéselemzés, fenyegetettségi információ
  it: intelligence sulle minacce, analisi delle minacce
  lt: grėsmių žvalgyba, grėsmių analizė
  lv: draudu izlūkošana, draudu analīze
  mt: intelligence dwar it-theddid, analiżi tat-theddid
  nl: dreigingsinformatie, dreigingsanalyse
  pl: analiza zagrożeń, informacje o zagrożeniach
  pt: informação sobre ameaças, análise de ameaças
  ro: informații privind amenințările, analiza amenințărilor
  sk: informácie o hrozbách, analýza hrozieb
  sl: obveščanje o grožnjah, analiza groženj
  sv: hotinformation, hotanalys
  see: cyberattack, security operations centre, cyber threat, blocklist
  see de: Bedrohungslage
  see en: threat landscape, indicators of compromise
  see nl: dreigingsbeeld
  see sv: hotbild

cyber threat:
  bg: киберзаплаха
  cs: kybernetické hrozby, kybernetických hrozeb
  da: cybertrussel
  de: Cyberbedrohung
  el: κυβερνοαπειλή
  en: cyber threat
  es: ciberamenaza
  et: küberoht
  fi: kyberuhka
  fr: cybermenace
  ga: cibearbhagairt
  hr: kibernetička prijetnja
  hu: kiberfenyegetés
  it: minaccia informatica
  lt: kibernetinė grėsmė
  lv: kiberdraudi
  mt: theddida ċibernetika
  nl: cyberdreiging
  pl: cyberzagrożenie
  pt: ciberameaça
  ro: amenințare cibernetică
  sk: kybernetická hrozba
  sl: kibernetska grožnja
  sv: cyberhot
  see: threat intelligence, cyberattack

security incident:
  bg: инцидент със сигурността, киберинцидент
  cs: bezpečnostní incident, kybernetický incident
  da: sikkerhedshændelse, cyberhændelse
  de: Sicherheitsvorfall, IT-Notfall
  el: συμβάν ασφαλείας, περιστατικό ασφαλείας
  en: security incident, cyber incident
  es: incidente de seguridad, ciberincidente
  et: turvaintsident, küberintsident, turvaintsidendi, küberintsidendi
  fi: tietoturvapoikkeama, tietoturvahäiriö, kyberhäiriö
  fr: incident de sécurité, incident cyber
  ga: teagmhas slándála
  hr: sigurnosni incident, kiberincident
  hu: biztonsági incidens, biztonsági esemény
  it: incidente di sicurezza, incidenti informatici
  lt: saugumo incidentas, kibernetinis incidentas
  lv: drošības incidents, kiberincidents
  mt: inċident tas-sigurtà, inċident ċibernetiku
  nl: beveiligingsincident
  pl: incydent bezpieczeństwa, cyberincydent
  pt: incidente de segurança, incidente informático
  ro: incident de securitate, incidente cibernetice
  sk: bezpečnostný incident, kybernetický incident
  sl: varnostni incident, kibernetski incident
  sv: säkerhetsincident, it-incident
  see: CERT, data breach, cyberattack, incident response
  see bg: инцидент
  see cs: incident
  see hr: incident
  see pl: incydent, zgłoszenie incydentu
  see sk: incident
  see sl: incident

incident response:
  bg: реагиране при инциденти
  cs: reakce na incidenty
  da: hændelseshåndtering
  de: Vorfallmanagement, Incident Response
  el: αντιμετώπιση περιστατικών
  en: incident response, incident management
  es: respuesta a incidentes
  et: intsidentide lahendamine
  fi: poikkeamien hallinta
  fr: réponse aux incidents, gestion des incidents
  ga: freagairt teagmhais
  hr: odgovor na incidente
  hu: incidenskezelés
  it: risposta agli incidenti, gestione incidenti
  lt: reagavimas į incidentus
  lv: reaģēšana uz incidentiem
  mt: rispons għall-inċidenti
  nl: incidentafhandeling
  pl: reagowanie na incydenty
  pt: resposta a incidentes
  ro: răspuns la incidente
  sk: reakcia na incidenty
  sl: odziv na incidente
  sv: incidenthantering
  see: security incident, CERT, security monitoring

CERT:
  bg: екип за реагиране при инциденти, CERT, CSIRT
  cs: tým pro reakci na incidenty, CERT, CSIRT
  da: beredskabshold, CERT, CSIRT
  de: Computer-Notfallteam, CERT, CSIRT
  el: ομάδα αντιμετώπισης περιστατικών, CERT, CSIRT
  en: CERT, CSIRT, computer emergency response team
  es: equipo de respuesta a incidentes, CERT, CSIRT
  et: intsidentide lahendamise rühm, CERT, CSIRT
  fi: CERT, CSIRT
  fr: centre de réponse aux incidents, CERT, CSIRT
  ga: foireann freagartha teagmhais, CERT, CSIRT
  hr: tim za odgovor na incidente, CERT, CSIRT
  hu: eseménykezelő központ, CERT, CSIRT
  it: squadra di risposta agli incidenti, CERT, CSIRT
  lt: reagavimo į incidentus tarnyba, CERT, CSIRT
  lv: incidentu novēršanas institūcija, CERT, CSIRT
  mt: tim ta' rispons għall-inċidenti, CERT, CSIRT
  nl: incidentresponsteam, CERT, CSIRT
  pl: zespół reagowania na incydenty, CERT, CSIRT
  pt: equipa de resposta a incidentes, CERT, CSIRT
  ro: echipă de răspuns la incidente, CERT, CSIRT
  sk: jednotka pre riešenie incidentov, CERT, CSIRT
  sl: odzivni center, skupina za odzivanje na incidente, CERT, CSIRT
  sv: incidenthanteringsteam, CERT, CSIRT
  see: security incident, cybersecurity, cybersecurity agency, incident response
  see sl: SI-CERT

digital forensics:
  bg: компютърна криминалистика, цифрова криминалистика
  cs: digitální forenzní analýza, počítačová forenzní analýza
  da: digital efterforskning, it-forensik
  de: IT-Forensik, digitale Forensik
  el: ψηφιακή εγκληματολογία
  en: digital forensics, computer forensics
  es: informática forense, análisis forense digital
  et: digikriminalistika, digitaalne ekspertiis
  fi: digitaalinen forensiikka, tietotekninen rikostutkinta
  fr: criminalistique numérique, informatique légale, forensique
  ga: fóiréinsic dhigiteach
  hr: digitalna forenzika, računalna forenzika
  hu: digitális kriminalisztika, igazságügyi informatika
  it: informatica forense, analisi forense digitale
  lt: skaitmeninė kriminalistika, kompiuterinė ekspertizė
  lv: digitālā kriminālistika, datoru ekspertīze
  mt: forensika diġitali
  nl: digitaal forensisch onderzoek, digitale recherche
  pl: informatyka śledcza, kryminalistyka cyfrowa
  pt: informática forense, análise forense digital
  ro: criminalistică informatică, criminalistică digitală
  sk: digitálna forenzná analýza, počítačová forenzika
  sl: digitalna forenzika, računalniška forenzika
  sv: it-forensik, digital forensik
  see: security incident, cybercrime, police
  see el: ψηφιακά πειστήρια
  see en: forensics

zero trust:
  bg: нулево доверие, zero trust
  cs: nulová důvěra, zero trust
  da: zero trust, nul tillid
  de: Zero Trust, Zero-Trust-Architektur
  el: μηδενική εμπιστοσύνη, zero trust
  en: zero trust, zero trust architecture, ZTNA
  es: confianza cero, zero trust
  et: nullusaldus, täisumbusaldus, zero trust
  fi: nollaluottamus, zero trust, nollaluottamuksen
  fr: confiance zéro, zero trust
  ga: muinín nialais, zero trust
  hr: nulto povjerenje, zero trust
  hu: zéró bizalom, zero trust
  it: fiducia zero, zero trust
  lt: nulinis pasitikėjimas, zero trust
  lv: nulles uzticēšanās, zero trust
  mt: fiduċja żero, zero trust
  nl: zero trust, nulvertrouwen
  pl: zerowe zaufanie, zero trust
  pt: confiança zero, zero trust
  ro: încredere zero, zero trust
  sk: nulová dôvera, zero trust
  sl: ničelno zaupanje, zero trust
  sv: nolltillit, zero trust
  see: access control, network security, virtual private network, security architecture
  broader: cybersecurity

confidential computing:
  bg: поверителни изчисления
  cs: důvěrné výpočty
  da: fortrolig databehandling, confidential computing
  de: Confidential Computing, vertrauliches Rechnen
  el: εμπιστευτική υπολογιστική, εμπιστευτικός υπολογισμός
  en: confidential computing
  es: computación confidencial
  et: konfidentsiaalarvutus, konfidentsiaalne andmetöötlus
  fi: luottamuksellinen laskenta
  fr: informatique confidentielle
  ga: ríomhaireacht faoi rún
  hr: povjerljivo računalstvo
  hu: bizalmas számítástechnika
  it: confidential computing, calcolo confidenziale, elaborazione riservata
  lt: konfidencialioji kompiuterija
  lv: konfidenciālā skaitļošana, konfidenciālā datošana
  mt: computing kunfidenzjali
  nl: confidential computing, vertrouwelijke verwerking
  pl: przetwarzanie poufne
  pt: computação confidencial
  ro: calcul confidențial
  sk: dôverné výpočty
  sl: zaupno računalništvo
  sv: konfidentiell databehandling
  see: encryption, privacy-enhancing technology, cloud security, trusted execution environment, secure boot
  broader: privacy-enhancing technology

trusted execution environment:
  bg: доверена среда за изпълнение
  cs: důvěryhodné prováděcí prostředí
  da: trusted execution environment
  de: sichere Enklave, vertrauenswürdige Ausführungsumgebung
  el: αξιόπιστο περιβάλλον εκτέλεσης
  en: trusted execution environment, secure enclave, TEE
  es: entorno de ejecución de confianza
  et: usaldatav täitmiskeskkond
  fi: luotettu suoritusympäristö
  fr: environnement d'exécution de confiance
  ga: trusted execution environment
  hr: pouzdano izvršno okruženje
  hu: megbízható végrehajtási környezet
  it: trusted execution environment
  lt: patikima vykdymo aplinka
  lv: uzticama izpildes vide
  mt: trusted execution environment
  nl: trusted execution environment
  pl: zaufane środowisko wykonawcze
  pt: ambiente de execução confiável
  ro: mediu de execuție de încredere
  sk: dôveryhodné vykonávacie prostredie
  sl: zaupanja vredno izvajalno okolje
  sv: betrodd exekveringsmiljö
  see: confidential computing
  broader: confidential computing

application security:
  bg: сигурност на приложенията
  cs: bezpečnost aplikací
  da: applikationssikkerhed
  de: Anwendungssicherheit
  el: ασφάλεια εφαρμογών
  en: application security
  es: seguridad de aplicaciones
  et: rakenduste turvalisus
  fi: sovellusturvallisuus, sovellusturvallisuuden
  fr: sécurité des applications, sécurité applicative
  ga: slándáil feidhmchlár
  hr: sigurnost aplikacija
  hu: alkalmazásbiztonság
  it: sicurezza delle applicazioni
  lt: programų saugumas
  lv: lietojumprogrammu drošība
  mt: sigurtà tal-applikazzjonijiet
  nl: applicatiebeveiliging
  pl: bezpieczeństwo aplikacji
  pt: segurança de aplicações
  ro: securitatea aplicațiilor
  sk: bezpečnosť aplikácií
  sl: varnost aplikacij
  sv: applikationssäkerhet
  see: software supply chain, vulnerability, software development, secure software development, DevSecOps, web security
  broader: cybersecurity
  see da: DevSecOps

secure software development:
  bg: сигурно програмиране
  cs: bezpečný vývoj
  da: sikker softwareudvikling
  de: sichere Softwareentwicklung
  el: ασφαλής ανάπτυξη λογισμικού
  en: secure software development, secure coding
  es: desarrollo seguro
  et: turvaline tarkvaraarendus
  fi: turvallinen ohjelmistokehitys
  fr: développement sécurisé
  ga: forbairt shlán bogearraí
  hr: sigurni razvoj softvera
  hu: biztonságos szoftverfejlesztés
  it: sviluppo sicuro
  lt: saugus programavimas
  lv: droša programmatūras izstrāde
  mt: żvilupp sigur tas-softwer
  nl: veilige softwareontwikkeling
  pl: bezpieczne programowanie
  pt: desenvolvimento seguro
  ro: dezvoltare securizată
  sk: bezpečný vývoj softvéru
  sl: varen razvoj programske opreme
  sv: säker programutveckling
  see: application security, software development, security by design
  broader: application security

software supply chain:
  bg: верига за доставка на софтуер
  cs: softwarový dodavatelský řetězec
  da: softwareforsyningskæde
  de: Software-Lieferkette
  el: εφοδιαστική αλυσίδα λογισμικού
  en: software supply chain
  es: cadena de suministro de software
  et: tarkvara tarneahel
  fi: ohjelmiston toimitusketju
  fr: chaîne d'approvisionnement logicielle
  ga: slabhra soláthair bogearraí
  hr: lanac opskrbe softverom
  hu: szoftverellátási lánc
  it: catena di fornitura del software
  lt: programinės įrangos tiekimo grandinė
  lv: programmatūras piegādes ķēde
  mt: katina tal-provvista tas-softwer
  nl: softwaretoeleveringsketen
  pl: łańcuch dostaw oprogramowania
  pt: cadeia de fornecimento de software
  ro: lanț de aprovizionare software
  sk: dodávateľský reťazec softvéru
  sl: dobavna veriga programske opreme
  sv: programvaruleveranskedja
  see: application security, vulnerability, software bill of materials

software bill of materials:
  bg: списък на софтуерните компоненти, SBOM
  cs: softwarový kusovník, SBOM
  da: softwarestykliste, SBOM
  de: Software-Stückliste, SBOM
  el: κατάλογος υλικών λογισμικού, SBOM
  en: software bill of materials, SBOM
  es: lista de materiales de software, SBOM
  et: tarkvara koostisosade loend, SBOM
  fi: ohjelmiston osaluettelo, SBOM
  fr: nomenclature logicielle, SBOM
  ga: SBOM
  hr: popis sastavnih dijelova softvera, SBOM
  hu: szoftveranyagjegyzék, SBOM
  it: distinta base del software, SBOM
  lt: programinės įrangos komplektavimo žiniaraštis, SBOM
  lv: programmatūras materiālu saraksts, SBOM
  mt: SBOM
  nl: softwarestuklijst, SBOM
  pl: zestawienie komponentów oprogramowania, SBOM
  pt: lista de materiais de software, SBOM
  ro: lista componentelor software, SBOM
  sk: softvérový kusovník, SBOM
  sl: kosovnica programske opreme, SBOM
  sv: programvaruförteckning, SBOM
  see: software supply chain, Cyber Resilience Act

risk management:
  bg: управление на риска
  cs: řízení rizik
  da: risikostyring
  de: Risikomanagement
  el: διαχείριση κινδύνων
  en: risk management
  es: gestión de riesgos
  et: riskijuhtimine, riskijuhtimise
  fi: riskienhallinta
  fr: gestion des risques
  ga: bainistíocht riosca
  hr: upravljanje rizicima
  hu: kockázatkezelés
  it: gestione del rischio
  lt: rizikos valdymas
  lv: riska pārvaldība
  mt: ġestjoni tar-riskju
  nl: risicobeheer, risicomanagement
  pl: zarządzanie ryzykiem
  pt: gestão de riscos, gerenciamento de riscos
  ro: managementul riscurilor
  sk: riadenie rizík
  sl: obvladovanje tveganj
  sv: riskhantering
  see: business continuity, compliance, risk assessment, risk
  see bg: заплаха
  see cs: hrozba, hrozeb
  see en: risk register
  see fr: matrice des risques
  see hr: prijetnja
  see nl: risicomanager
  see pl: zagrożenie
  see sk: hrozba, hrozieb
  see sl: grožnja

risk assessment:
  bg: оценка на риска, анализ на риска
  cs: analýza rizik, hodnocení rizik
  da: risikovurdering, risikoanalyse
  de: Risikoanalyse, Risikobewertung
  el: εκτίμηση κινδύνου, ανάλυση κινδύνου
  en: risk assessment, risk analysis
  es: evaluación de riesgos, análisis de riesgos
  et: riskihindamine, riskianalüüs, riskihindamise
  fi: riskinarviointi, riskianalyysi, riskinarvioinnin
  fr: évaluation des risques, analyse de risques
  ga: measúnú riosca
  hr: procjena rizika, analiza rizika
  hu: kockázatértékelés, kockázatelemzés
  it: valutazione del rischio, analisi dei rischi
  lt: rizikos vertinimas, rizikos analizė
  lv: riska novērtējums, riska analīze
  mt: valutazzjoni tar-riskju
  nl: risicobeoordeling, risicoanalyse
  pl: ocena ryzyka, analiza ryzyka
  pt: avaliação de riscos, análise de riscos
  ro: evaluarea riscurilor, analiza riscurilor, evaluare de risc, analiză de risc
  sk: hodnotenie rizík, analýza rizík
  sl: ocena tveganja, analiza tveganj
  sv: riskbedömning, riskanalys, riskanalyser
  see: risk management, risk
  broader: risk management

risk:
  bg: риск
  cs: riziko
  da: ?risiko, ?risici
  de: Risiko, Risiken
  el: κίνδυνος, ρίσκο
  en: ?risk
  es: ?riesgo
  et: riskid
  fi: riski
  fr: ?risque
  ga: riosca, rioscaí
  hr: rizik, rizici
  hu: ?kockázat, ?kockázatok
  it: ?rischio
  lt: rizika
  lv: risks
  mt: riskju
  nl: ?risico, risico's
  pl: ryzyko
  pt: ?risco
  ro: ?risc, ?riscuri
  sk: riziko
  sl: tveganje
  sv: ?risk
  see: risk management, risk assessment

business continuity:
  bg: непрекъснатост на дейността, непрекъсваемост на дейността
  cs: kontinuita činností, řízení kontinuity, plán kontinuity
  da: forretningskontinuitet, beredskabsplan for it, kontinuitetsplan, nødplan for it
  de: Betriebskontinuität, Notfallmanagement, Business Continuity, BCM
  el: επιχειρησιακή συνέχεια, επιχειρηματική συνέχεια
  en: business continuity, continuity plan, ?continuity, business continuity plan, BCP
  es: continuidad de negocio, continuidad del negocio, ?continuidad, plan de continuidad
  et: talitluspidevus, toimepidevus
  fi: liiketoiminnan jatkuvuus, jatkuvuudenhallinta
  fr: continuité d'activité, plan de continuité, PCA
  ga: leanúnachas gnó
  hr: kontinuitet poslovanja, neprekidnost poslovanja
  hu: üzletmenet-folytonosság, működésfolytonosság
  it: continuità operativa, piano di emergenza IT, business continuity, piano di continuità
  lt: veiklos tęstinumas, verslo tęstinumas
  lv: darbības nepārtrauktība, uzņēmējdarbības nepārtrauktība
  mt: kontinwità tan-negozju
  nl: bedrijfscontinuïteit, continuïteitsplan, continuïteit, BCM, noodplan bedrijf
  pl: ciągłość działania, plan ciągłości działania
  pt: continuidade de negócio, ?continuidade, plano de continuidade
  ro: continuitatea activității, continuitatea afacerii, plan de urgență IT, ?continuitate, plan de continuitate, planuri de continuitate
  sk: kontinuita činností, plán kontinuity, riadenie kontinuity
  sl: neprekinjeno poslovanje, načrt neprekinjenega poslovanja
  sv: driftskontinuitet, kontinuitetshantering, kontinuitetsplan, kontinuitetsplanering
  see: disaster recovery, risk management, resilience, emergency plan
  see sv: reservrutiner

resilience:
  bg: устойчивост на кризи
  cs: odolnost, odolnost vůči krizím
  da: modstandsdygtighed, robusthed, resiliens
  de: Resilienz, Widerstandsfähigkeit
  el: ανθεκτικότητα
  en: resilience
  es: resiliencia
  et: vastupidavusvõime, kerksus
  fi: resilienssi, kriisinkestävyys, kriisinkestävyyden
  fr: résilience
  ga: athléimneacht
  hr: otpornost
  hu: reziliencia, ellenálló képesség, rezilienciák
  it: resilienza
  lt: atsparumas
  lv: noturība, izturētspēja
  mt: reżiljenza
  nl: weerbaarheid, veerkracht
  pl: odporność
  pt: resiliência
  ro: reziliență
  sk: odolnosť, reziliencia
  sl: odpornost
  sv: motståndskraft, resiliens
  see: critical infrastructure, business continuity, cyber resilience, fault tolerance

cyber resilience:
  bg: киберустойчивост
  cs: kybernetická odolnost
  da: cyberrobusthed
  de: Cyberresilienz
  el: κυβερνοανθεκτικότητα
  en: cyber resilience
  es: ciberresiliencia
  et: küberkerksus
  fi: kyberkestävyys, kyberkestävyyden
  fr: cyberrésilience
  ga: cibear-athléimneacht
  hr: kiberotpornost
  hu: kiberreziliencia, kiberrezilienciák
  it: ciberresilienza
  lt: kibernetinis atsparumas
  lv: kibernoturība
  mt: ċiberreżiljenza
  nl: cyberweerbaarheid
  pl: cyberodporność
  pt: ciber-resiliência
  ro: reziliență cibernetică
  sk: kybernetická odolnosť
  sl: kibernetska odpornost
  sv: cyberresiliens
  see: resilience, cybersecurity, Cyber Resilience Act
  broader: cybersecurity

critical infrastructure:
  bg: критична инфраструктура
  cs: kritická infrastruktura
  da: kritisk infrastruktur, samfundskritisk infrastruktur
  de: kritische Infrastruktur, KRITIS
  el: κρίσιμη υποδομή, κρίσιμες υποδομές, υποδομές ζωτικής σημασίας
  en: critical infrastructure, critical entities
  es: infraestructura crítica, infraestructuras críticas
  et: elutähtis taristu, kriitiline taristu
  fi: kriittinen infrastruktuuri
  fr: infrastructure critique, infrastructures critiques, opérateur d'importance vitale
  ga: bonneagar criticiúil
  hr: kritična infrastruktura
  hu: kritikus infrastruktúra, létfontosságú rendszerek
  it: infrastruttura critica, infrastrutture critiche
  lt: ypatingos svarbos infrastruktūra, kritinė infrastruktūra
  lv: kritiskā infrastruktūra
  mt: infrastruttura kritika
  nl: kritieke infrastructuur, vitale infrastructuur
  pl: infrastruktura krytyczna
  pt: infraestrutura crítica, infraestruturas críticas
  ro: infrastructură critică
  sk: kritická infraštruktúra
  sl: kritična infrastruktura
  sv: kritisk infrastruktur, samhällsviktig verksamhet
  see: resilience, civil protection, NIS2 directive
  see fi: huoltovarmuus, huoltovarmuuden

security policy:
  bg: политика за сигурност, политика за информационна сигурност
  cs: bezpečnostní politika, bezpečnostní směrnice
  da: sikkerhedspolitik, it-sikkerhedspolitik
  de: Sicherheitsrichtlinie, Sicherheitskonzept, Sicherheitsleitlinie
  el: πολιτική ασφαλείας, πολιτική ασφάλειας πληροφοριών
  en: security policy, security concept, security guidelines
  es: política de seguridad, normas de seguridad
  et: turvapoliitika, infoturbepoliitika
  fi: tietoturvapolitiikka, turvallisuusohje
  fr: politique de sécurité, PSSI
  ga: beartas slándála
  hr: sigurnosna politika, politika sigurnosti
  hu: biztonsági szabályzat, informatikai biztonsági szabályzat
  it: politica di sicurezza, linee guida di sicurezza
  lt: saugumo politika, saugos politika
  lv: drošības politika, drošības noteikumi
  mt: politika tas-sigurtà
  nl: beveiligingsbeleid, veiligheidsbeleid
  pl: polityka bezpieczeństwa
  pt: política de segurança
  ro: politică de securitate
  sk: bezpečnostná politika, bezpečnostná smernica
  sl: varnostna politika
  sv: säkerhetspolicy, säkerhetsriktlinje
  see: cybersecurity, information security management system

security awareness training:
  bg: обучение по киберсигурност
  cs: školení kybernetické bezpečnosti, bezpečnostní školení
  da: sikkerhedskursus, awareness-træning
  de: Sicherheitsschulung, Security-Awareness, IT-Sicherheitsschulung
  el: εκπαίδευση στην κυβερνοασφάλεια, ευαισθητοποίηση σε θέματα ασφάλειας
  en: security awareness training, security awareness, cybersecurity training, security training, cyber awareness
  es: formación en ciberseguridad, concienciación en seguridad, curso de ciberseguridad
  et: küberturvalisuse koolitus, turvateadlikkus, küberturvalisuse koolitused
  fi: tietoturvakoulutus, tietoturvatietoisuus, tietoturvakoulutuksen, tietoturvatietoisuuden
  fr: formation à la cybersécurité, sensibilisation à la sécurité, sensibilisation cyber, sensibiliser au phishing, formation cyber
  ga: oiliúint cibearshlándála, feasacht slándála
  hr: edukacija o kibernetičkoj sigurnosti, podizanje svijesti o sigurnosti
  hu: kiberbiztonsági képzés, biztonságtudatossági képzés
  it: formazione sulla sicurezza informatica, sensibilizzazione alla sicurezza, corso sicurezza informatica, corso cybersecurity
  lt: kibernetinio saugumo mokymai, saugumo mokymai
  lv: kiberdrošības apmācība, drošības apmācība
  mt: taħriġ fiċ-ċibersigurtà
  nl: beveiligingstraining, beveiligingsbewustzijn, cybersecuritytraining
  pl: szkolenie z cyberbezpieczeństwa, świadomość bezpieczeństwa
  pt: formação em cibersegurança, sensibilização para a segurança, curso de cibersegurança, formação em segurança
  ro: instruire în securitate cibernetică, conștientizarea securității, curs securitate cibernetică, cursuri de cybersecurity
  sk: školenie kybernetickej bezpečnosti, bezpečnostné povedomie
  sl: usposabljanje za kibernetsko varnost, ozaveščanje o varnosti
  sv: säkerhetsutbildning, säkerhetsmedvetenhet
  see: phishing, cybersecurity, cyber exercise
  see bg: повишаване на осведомеността
  see en: phishing simulation
  see es: concienciación

cyber exercise:
  bg: учение по киберсигурност
  cs: kybernetické cvičení
  da: cyberøvelse
  de: Cyberübung
  el: άσκηση κυβερνοασφάλειας
  en: cyber exercise
  es: ciberejercicio
  et: küberõppus
  fi: kyberharjoitus, kyberharjoituksen
  fr: exercice cyber
  ga: cibearchleachtadh
  hr: kibervježba
  hu: kibergyakorlat, kibergyakorlatok
  it: esercitazione informatica
  lt: kibernetinės pratybos
  lv: kiberdrošības mācības
  mt: eżerċizzju ċibernetiku
  nl: cyberoefening
  pl: ćwiczenia cyberbezpieczeństwa
  pt: exercício de cibersegurança
  ro: exercițiu cibernetic
  sk: kybernetické cvičenie
  sl: kibernetska vaja
  sv: cyberövning
  see: crisis exercise, security incident, security awareness training, civil protection, emergency drill
  see en: cyber range
  see fr: exercice d'évacuation
  broader: crisis exercise

crisis exercise:
  bg: учение за бедствия
  cs: krizové cvičení
  da: beredskabsøvelse
  de: Krisenübung, Notfallübung
  el: άσκηση ετοιμότητας
  en: emergency drill, crisis exercise
  es: simulacro de emergencia, simulacro
  et: kriisiõppus
  fi: valmiusharjoitus, valmiusharjoituksen
  fr: exercice de crise
  ga: cleachtadh éigeandála
  hr: vježba civilne zaštite
  hu: katasztrófavédelmi gyakorlat
  it: esercitazione di emergenza
  lt: civilinės saugos pratybos
  lv: krīzes mācības
  mt: eżerċizzju ta' emerġenza
  nl: crisisoefening, rampenoefening
  pl: ćwiczenia kryzysowe
  pt: simulacro
  ro: exercițiu de urgență
  sk: krízové cvičenie
  sl: vaja zaščite in reševanja
  sv: krisövning, beredskapsövning
  see: cyber exercise, civil protection, emergency plan, emergency drill

bug bounty:
  bg: програма за възнаграждения за уязвимости
  cs: odměna za nalezení chyby
  da: dusør for fejl
  de: Bug-Bounty, Fehlerprämie
  el: πρόγραμμα επιβράβευσης σφαλμάτων
  en: bug bounty
  es: recompensa por errores
  et: veapreemia
  fi: haavoittuvuuspalkkio, bug bounty
  fr: prime aux bogues, chasse aux bogues
  ga: duais fabhtanna
  hr: nagrada za pronalazak pogreške
  hu: hibavadász program
  it: bug bounty
  lt: atlygis už rastas spragas
  lv: kļūdu medību programma
  mt: bug bounty
  nl: bug bounty
  pl: program nagród za błędy, bug bounty
  pt: recompensa por erros
  ro: recompense pentru erori
  sk: odmena za nájdenie chyby
  sl: nagrada za odkrite napake
  sv: buggbelöning
  see: vulnerability, penetration test, vulnerability disclosure
  see en: security.txt
  broader: vulnerability disclosure

vulnerability disclosure:
  bg: докладване на уязвимости
  cs: hlášení zranitelností
  da: rapportering af sårbarheder
  de: Schwachstellenmeldung
  el: αναφορά ευπαθειών
  en: vulnerability disclosure, responsible disclosure
  es: divulgación de vulnerabilidades
  et: turvanõrkusest teatamine
  fi: haavoittuvuuksien ilmoittaminen
  fr: divulgation de vulnérabilités
  ga: nochtadh leochaileachta
  hr: prijava ranjivosti
  hu: sérülékenység bejelentése
  it: segnalazione di vulnerabilità
  lt: pranešimas apie spragas
  lv: ziņošana par ievainojamībām
  mt: żvelar ta' vulnerabbiltajiet
  nl: kwetsbaarheid melden
  pl: zgłaszanie podatności
  pt: divulgação de vulnerabilidades
  ro: raportarea vulnerabilităților
  sk: nahlasovanie zraniteľností
  sl: prijava ranljivosti
  sv: sårbarhetsrapportering
  see: bug bounty, vulnerability

industrial security:
  bg: сигурност на промишлени системи
  cs: bezpečnost průmyslových systémů
  da: OT-sikkerhed
  de: OT-Sicherheit, industrielle Sicherheit
  el: ασφάλεια βιομηχανικών συστημάτων
  en: industrial security, OT security, ICS security
  es: ciberseguridad industrial, seguridad OT
  et: tööstusautomaatika turve
  fi: teollisuusautomaation tietoturva
  fr: sécurité des systèmes industriels, cybersécurité industrielle
  ga: slándáil thionsclaíoch
  hr: sigurnost industrijskih sustava
  hu: ipari kiberbiztonság, ipari rendszerek biztonsága
  it: sicurezza industriale, sicurezza OT
  lt: pramoninių sistemų saugumas
  lv: rūpniecisko sistēmu drošība
  mt: sigurtà industrijali
  nl: industriële beveiliging, OT-beveiliging
  pl: bezpieczeństwo systemów przemysłowych, bezpieczeństwo OT
  pt: segurança industrial, segurança OT
  ro: securitatea sistemelor industriale
  sk: bezpečnosť priemyselných systémov
  sl: varnost industrijskih sistemov
  sv: OT-säkerhet, säkerhet i styrsystem
  see: industrial control system, cybersecurity, IoT security
  broader: cybersecurity

IoT security:
  bg: сигурност на интернет на нещата
  cs: zabezpečení internetu věcí
  da: IoT-sikkerhed
  de: IoT-Sicherheit
  el: ασφάλεια διαδικτύου των πραγμάτων
  en: IoT security
  es: seguridad del internet de las cosas
  et: asjade interneti turve
  fi: IoT-tietoturva
  fr: sécurité de l'internet des objets
  ga: slándáil idirlíon na rudaí
  hr: sigurnost interneta stvari
  hu: IoT-biztonság
  it: sicurezza IoT
  lt: daiktų interneto saugumas
  lv: lietu interneta drošība
  mt: sigurtà tal-IoT
  nl: IoT-beveiliging
  pl: bezpieczeństwo IoT
  pt: segurança da internet das coisas
  ro: securitatea internetului obiectelor
  sk: bezpečnosť internetu vecí
  sl: varnost interneta stvari
  sv: IoT-säkerhet
  see: industrial security, Internet of Things
  broader: cybersecurity

secure messaging:
  bg: защитени съобщения, защитена комуникация
  cs: bezpečné zasílání zpráv, šifrovaná komunikace, bezpečná komunikace
  da: sikker kommunikation, krypteret beskedtjeneste, sikker besked
  de: sichere Kommunikation, verschlüsselter Messenger, sichere Nachrichten
  el: ασφαλής επικοινωνία, κρυπτογραφημένα μηνύματα
  en: secure messaging, secure communication, encrypted messenger
  es: mensajería segura, comunicaciones seguras
  et: turvaline sõnumivahetus, turvaline side
  fi: suojattu viestintä, turvaviesti, turvallinen viestintä
  fr: messagerie sécurisée, communications sécurisées
  ga: teachtaireachtaí slána, cumarsáid shlán
  hr: sigurna komunikacija, šifrirane poruke
  hu: biztonságos üzenetküldés, titkosított kommunikáció
  it: messaggistica sicura, comunicazione sicura
  lt: saugus susirašinėjimas, saugus bendravimas
  lv: droša saziņa, šifrēta ziņapmaiņa
  mt: messaġġi siguri, komunikazzjoni sigura
  nl: beveiligd berichtenverkeer, veilige communicatie
  pl: bezpieczna komunikacja, szyfrowany komunikator
  pt: mensagens seguras, comunicações seguras
  ro: mesagerie securizată, comunicații securizate
  sk: bezpečná komunikácia, šifrované správy
  sl: varno sporočanje, varna komunikacija
  sv: säkra meddelanden, säker kommunikation, krypterad chatt
  see: end-to-end encryption
  see nl: veilig mailen
  broader: instant messaging

secure data exchange:
  bg: сигурен обмен на данни, защитен обмен на файлове
  cs: bezpečná výměna dat, bezpečný přenos souborů
  da: sikker dataudveksling, sikker filoverførsel
  de: sicherer Datenaustausch, sichere Dateiübertragung
  el: ασφαλής ανταλλαγή δεδομένων, ασφαλής μεταφορά αρχείων
  en: secure data exchange, secure file transfer
  es: intercambio seguro de datos, transferencia segura de archivos
  et: turvaline andmevahetus
  fi: turvallinen tiedonvaihto, turvallinen tiedonsiirto
  fr: échange sécurisé de données, transfert sécurisé de fichiers, partage sécurisé, envoi sécurisé
  ga: malartú slán sonraí
  hr: sigurna razmjena podataka, siguran prijenos datoteka
  hu: biztonságos adatcsere, biztonságos fájlátvitel
  it: scambio sicuro di dati, trasferimento sicuro di file, invio sicuro di file
  lt: saugus keitimasis duomenimis, saugus failų perdavimas
  lv: droša datu apmaiņa, droša failu pārsūtīšana
  mt: skambju sigur ta' data
  nl: veilige gegevensuitwisseling, veilige bestandsoverdracht
  pl: bezpieczna wymiana danych, bezpieczny transfer plików
  pt: troca segura de dados, transferência segura de ficheiros
  ro: schimb securizat de date, transfer securizat de fișiere
  sk: bezpečná výmena údajov, bezpečný prenos súborov
  sl: varna izmenjava podatkov, varen prenos datotek
  sv: säkert datautbyte, säker filöverföring
  see: data sharing, encryption, digital safe, file transfer
  see et: X-tee
  broader: data exchange

privacy-enhancing technology:
  bg: технологии за защита на личните данни
  cs: technologie zvyšující ochranu soukromí
  da: privatlivsfremmende teknologi
  de: datenschutzfördernde Technik
  el: τεχνολογία ενίσχυσης της ιδιωτικότητας
  en: privacy-enhancing technology
  es: tecnología de protección de la privacidad
  et: privaatsuskaitse tehnoloogia
  fi: yksityisyyttä parantava teknologia
  fr: technologie protectrice de la vie privée
  ga: teicneolaíocht feabhsaithe príobháideachais
  hr: tehnologija za zaštitu privatnosti
  hu: adatvédelmet erősítő technológia
  it: tecnologia di tutela della privacy
  lt: privatumą didinanti technologija
  lv: privātuma uzlabošanas tehnoloģija
  mt: teknoloġija li ttejjeb il-privatezza
  nl: privacybevorderende technologie, privacyverhogende technologie
  pl: technologia zwiększająca prywatność
  pt: tecnologia de reforço da privacidade
  ro: tehnologie de protecție a vieții private
  sk: technológia na ochranu súkromia
  sl: tehnologija za večjo zasebnost
  sv: integritetshöjande teknik
  see: anonymisation, data protection, confidential computing, differential privacy, homomorphic encryption

differential privacy:
  bg: диференциална поверителност
  cs: diferenciální soukromí
  da: differential privacy
  de: Differential Privacy
  el: διαφορική ιδιωτικότητα
  en: differential privacy
  es: privacidad diferencial
  et: diferentsiaalprivaatsus
  fi: differentiaalinen yksityisyys
  fr: confidentialité différentielle
  ga: príobháideachas difreálach
  hr: diferencijalna privatnost
  hu: differenciális adatvédelem
  it: privacy differenziale
  lt: diferencinis privatumas
  lv: diferenciālais privātums
  mt: privatezza differenzjali
  nl: differentiële privacy
  pl: prywatność różnicowa
  pt: privacidade diferencial
  ro: confidențialitate diferențială
  sk: diferenciálne súkromie
  sl: diferencialna zasebnost
  sv: differentiell integritet
  see: privacy-enhancing technology, anonymisation, homomorphic encryption
  broader: privacy-enhancing technology

homomorphic encryption:
  bg: хомоморфно криптиране
  cs: homomorfní šifrování
  da: homomorf kryptering
  de: homomorphe Verschlüsselung
  el: ομομορφική κρυπτογράφηση
  en: homomorphic encryption
  es: cifrado homomórfico
  et: homomorfne krüpteerimine
  fi: homomorfinen salaus
  fr: chiffrement homomorphe
  ga: criptiú homamorfach
  hr: homomorfno šifriranje
  hu: homomorf titkosítás
  it: crittografia omomorfica
  lt: homomorfinis šifravimas
  lv: homomorfā šifrēšana
  mt: kriptaġġ omomorfiku
  nl: homomorfe encryptie
  pl: szyfrowanie homomorficzne
  pt: encriptação homomórfica
  ro: criptare homomorfă
  sk: homomorfné šifrovanie
  sl: homomorfno šifriranje
  sv: homomorf kryptering
  see: privacy-enhancing technology, encryption, differential privacy
  broader: encryption

bot protection:
  bg: защита от ботове
  cs: ochrana proti botům
  da: botbeskyttelse
  de: Bot-Schutz
  el: προστασία από bots
  en: bot protection, bot detection
  es: protección contra bots, antibots
  et: robotilõks
  fi: bottisuojaus, bottisuojauksen
  fr: protection contre les robots, anti-bot, anti-robot
  ga: cosaint ar róbait
  hr: zaštita od botova
  hu: botvédelem, botvédelmi
  it: protezione dai bot, antibot
  lt: apsauga nuo robotų
  lv: aizsardzība pret robotiem
  mt: protezzjoni kontra l-bots
  nl: botbescherming
  pl: ochrona przed botami
  pt: proteção contra bots, antibot
  ro: protecție împotriva boților
  sk: ochrana pred botmi
  sl: zaščita pred boti
  sv: botskydd
  see: email security, authentication, CAPTCHA, reCAPTCHA
  see pt: reCAPTCHA

CAPTCHA:
  bg: CAPTCHA
  cs: CAPTCHA
  da: CAPTCHA
  de: CAPTCHA
  el: CAPTCHA
  en: CAPTCHA
  es: CAPTCHA
  et: CAPTCHA
  fi: CAPTCHA
  fr: CAPTCHA
  ga: CAPTCHA
  hr: CAPTCHA
  hu: CAPTCHA
  it: CAPTCHA
  lt: CAPTCHA
  lv: CAPTCHA
  mt: CAPTCHA
  nl: CAPTCHA
  pl: CAPTCHA
  pt: CAPTCHA
  ro: CAPTCHA
  sk: CAPTCHA
  sl: CAPTCHA
  sv: CAPTCHA
  see: bot protection
  broader: bot protection

disinformation:
  bg: дезинформация, фалшиви новини, фейк новини, fake news
  cs: dezinformace, falešné zprávy, hoax, fake news
  da: desinformation, falske nyheder, fake news, misinformation
  de: Desinformation, Falschmeldung, Fake News, Falschnachrichten, Fakenews
  el: παραπληροφόρηση, ψευδείς ειδήσεις, fake news
  en: disinformation, fake news, misinformation
  es: desinformación, noticias falsas, bulos, fake news
  et: desinformatsioon, väärinfo, valeuudised, libauudis, libauudised, valeinfo
  fi: disinformaatio, valeuutiset, fake news, misinformaatio, valeuutinen
  fr: désinformation, infox, fausses nouvelles, fake news, fausse information
  ga: bréagaisnéis, bréagnuacht, fake news, nuacht bhréige, bréagnuachta
  hr: dezinformacija, lažne vijesti, fake news
  hu: dezinformáció, álhírek, fake news
  it: disinformazione, notizie false, fake news, bufale
  lt: dezinformacija, melagingos naujienos, melagienos, fake news, netikros naujienos
  lv: dezinformācija, viltus ziņas, fake news
  mt: diżinformazzjoni, aħbarijiet foloz, fake news
  nl: desinformatie, nepnieuws, fake news, nepberichten
  pl: dezinformacja, fałszywe wiadomości, fake news
  pt: desinformação, notícias falsas, fake news, boatos
  ro: dezinformare, știri false, fake news, știre falsă, dezinformări
  sk: dezinformácia, falošné správy, hoax, fake news, dezinformácií
  sl: dezinformacije, lažne novice, fake news
  sv: desinformation, falska nyheter, fake news
  see: deepfake, content moderation, fact-checking, propaganda, cyber defence, hybrid threats
  see de: Lügen im Netz
  see en: conspiracy theories
  see sv: lögner på nätet, källkritik

fact-checking:
  bg: проверка на факти
  cs: ověřování faktů
  da: faktatjek
  de: Faktencheck
  el: έλεγχος γεγονότων
  en: fact-checking
  es: verificación de datos, verificadores
  et: faktikontroll
  fi: faktantarkistus, faktantarkistuksen
  fr: vérification des faits, fact-checking
  ga: seiceáil fíricí
  hr: provjera činjenica
  hu: tényellenőrzés
  it: verifica dei fatti, fact checking
  lt: faktų tikrinimas
  lv: faktu pārbaude
  mt: verifika tal-fatti
  nl: factchecking, feitencontrole
  pl: weryfikacja faktów, fact-checking
  pt: verificação de factos, fact-checking
  ro: verificarea faptelor
  sk: overovanie faktov
  sl: preverjanje dejstev
  sv: faktagranskning
  see: disinformation, news, propaganda

propaganda:
  bg: пропаганда
  cs: propaganda
  da: propaganda
  de: Propaganda
  el: προπαγάνδα
  en: propaganda
  es: propaganda
  et: propaganda
  fi: propaganda
  fr: propagande
  ga: bolscaireacht
  hr: propaganda
  hu: propaganda
  it: propaganda
  lt: propaganda
  lv: propaganda
  mt: propaganda
  nl: propaganda
  pl: propaganda
  pt: propaganda
  ro: propagandă
  sk: propaganda
  sl: propaganda
  sv: propaganda
  see: disinformation, fact-checking

content moderation:
  bg: модериране на съдържание, модерация
  cs: moderování obsahu, moderace
  da: indholdsmoderering
  de: Inhaltemoderation
  el: εποπτεία περιεχομένου
  en: content moderation
  es: moderación de contenidos
  et: sisu modereerimine
  fi: sisällön moderointi
  fr: modération des contenus, modérer des commentaires
  ga: modhnóireacht ábhair
  hr: moderiranje sadržaja, moderacija
  hu: tartalommoderálás
  it: moderazione dei contenuti
  lt: turinio moderavimas
  lv: satura moderēšana
  mt: moderazzjoni tal-kontenut
  nl: contentmoderatie
  pl: moderowanie treści, moderacja
  pt: moderação de conteúdos
  ro: moderarea conținutului
  sk: moderovanie obsahu, moderácia
  sl: moderiranje vsebin, moderiranje
  sv: innehållsmoderering
  see: disinformation, child protection online, illegal content, hate speech
  see sv: hatbrott på nätet

illegal content:
  bg: незаконно съдържание
  cs: nezákonný obsah
  da: ulovligt indhold
  de: illegale Inhalte
  el: παράνομο περιεχόμενο
  en: illegal content
  es: contenidos ilícitos
  et: ebaseaduslik sisu
  fi: laiton sisältö
  fr: contenus illicites
  ga: ábhar neamhdhleathach
  hr: nezakonit sadržaj
  hu: jogellenes tartalom
  it: contenuti illegali
  lt: neteisėtas turinys
  lv: nelikumīgs saturs
  mt: kontenut illegali
  nl: illegale inhoud
  pl: nielegalne treści
  pt: conteúdos ilegais
  ro: conținut ilegal
  sk: nezákonný obsah
  sl: nezakonita vsebina
  sv: olagligt innehåll
  see: content moderation, Digital Services Act, hate speech

hate speech:
  bg: реч на омразата, hate speech
  cs: nenávistné projevy, hate speech
  da: hadtale, had på nettet, hadefulde kommentarer
  de: Hassrede, Hass im Netz, Hate Speech, Volksverhetzung
  el: ρητορική μίσους, ρητορική μίσους διαδίκτυο, λόγος μίσους
  en: hate speech, online hate
  es: discurso de odio, odio en redes, mensajes de odio
  et: vihakõne
  fi: vihapuhe
  fr: discours de haine, haine en ligne
  ga: fuathchaint
  hr: govor mržnje, hate speech
  hu: gyűlöletbeszéd, gyűlöletbeszédek
  it: incitamento all'odio, odio online, hate speech
  lt: neapykantos kalba
  lv: naida runa
  mt: diskors ta' mibegħda
  nl: haatzaaien, haatberichten, online haat, haatspraak
  pl: mowa nienawiści, hejt
  pt: discurso de ódio, ódio online
  ro: discurs de ură, ură online, instigare la ură
  sk: nenávistné prejavy, hate speech
  sl: sovražni govor, hate speech
  sv: hatpropaganda, näthat
  see: content moderation, cyberbullying, discrimination, hate crime, illegal content

child protection online:
  bg: безопасност на децата онлайн
  cs: bezpečnost dětí na internetu
  da: børns sikkerhed på nettet
  de: Jugendmedienschutz, Kinderschutz im Internet
  el: ασφάλεια παιδιών στο διαδίκτυο
  en: child protection online, child safety online, kids online safety
  es: protección de menores en internet
  et: laste turvalisus internetis
  fi: lasten turvallisuus verkossa
  fr: protection des mineurs en ligne
  ga: sábháilteacht leanaí ar líne
  hr: sigurnost djece na internetu
  hu: gyermekek online védelme
  it: protezione dei minori online
  lt: vaikų saugumas internete
  lv: bērnu drošība internetā
  mt: sikurezza tat-tfal online
  nl: online veiligheid van kinderen
  pl: bezpieczeństwo dzieci w internecie
  pt: proteção de menores em linha
  ro: siguranța copiilor pe internet
  sk: bezpečnosť detí na internete
  sl: varnost otrok na spletu
  sv: barns säkerhet på nätet
  see: age verification, parental control, cyberbullying, child protection, content moderation, bullying
  see bg: безопасен интернет
  see cs: bezpečný internet
  see de: Jugendschutz
  see el: ασφαλές διαδίκτυο
  see fi: nettikiusaaminen koulussa
  see fr: contrôle des écrans
  see hr: siguran internet
  see hu: zaklatás
  see lt: saugus internetas
  see lv: drošs internets
  see mt: BeSmartOnline
  see nl: veilig internetten
  see pl: hejt w szkole, bezpieczny internet
  see sk: bezpečný internet
  see sl: varna raba interneta, safe.si
  broader: child protection

parental control:
  bg: родителски контрол
  cs: rodičovská kontrola
  da: forældrekontrol, børnesikring
  de: Kindersicherung
  el: γονικός έλεγχος
  en: parental control
  es: control parental, control de padres
  et: vanemlik järelevalve
  fi: lapsilukko
  fr: contrôle parental
  ga: rialú tuismitheoirí
  hr: roditeljska kontrola
  hu: szülői felügyelet, gyerekzár
  it: controllo parentale, parental control
  lt: tėvų kontrolė
  lv: vecāku kontrole
  mt: kontroll tal-ġenituri
  nl: ouderlijk toezicht, kinderslot
  pl: kontrola rodzicielska
  pt: controlo parental
  ro: control parental
  sk: rodičovská kontrola
  sl: starševski nadzor
  sv: föräldrakontroll, barnlås
  see: child protection online, web filter, cyberbullying, bullying
  broader: child protection online

cyberbullying:
  bg: кибертормоз, онлайн тормоз
  cs: kyberšikana, šikana na internetu
  da: digital mobning, mobning på nettet
  de: Cybermobbing
  el: διαδικτυακός εκφοβισμός, cyberbullying
  en: cyberbullying, online bullying, cyber bullying
  es: ciberacoso, ciberbullying, acoso en internet
  et: küberkiusamine, küberkiusamise
  fi: nettikiusaaminen, nettikiusaamisen
  fr: cyberharcèlement, harcèlement en ligne, cyber-harcèlement
  ga: cibearbhulaíocht, cibearbhulaíochta
  hr: elektroničko nasilje, cyberbullying, nasilje na internetu
  hu: internetes zaklatás, online zaklatás
  it: cyberbullismo, bullismo online, cyber bullismo
  lt: elektroninės patyčios, patyčios internete
  lv: kiberhuligānisms, kibermobings
  mt: cyberbullying, bullying onlajn
  nl: cyberpesten
  pl: cyberprzemoc
  pt: ciberbullying, cyberbullying, bullying online
  ro: hărțuire cibernetică, cyberbullying, bullying online, hărțuire online
  sk: kyberšikana, šikana na internete
  sl: spletno nasilje, ustrahovanje na spletu
  sv: nätmobbning, mobbning på nätet
  see: child protection online, hate speech, parental control, bullying
  broader: bullying

anonymity:
  bg: анонимност, анонимен, анонимно
  cs: anonymita, anonymní
  da: anonymitet
  de: Anonymität
  el: ανωνυμία
  en: anonymity
  es: anonimato
  et: anonüümsus
  fi: anonymiteetti, nimettömyys, nimettömyyden
  fr: anonymat
  ga: anaithnideacht, ?gan ainm
  hr: anonimnost, anoniman, anonimno
  hu: anonimitás, névtelenség
  it: anonimato
  lt: anonimiškumas, anonimas
  lv: anonimitāte
  mt: anonimità
  nl: anonimiteit
  pl: anonimowość, anonimowy, anonimowo
  pt: anonimato
  ro: anonimat
  sk: anonymita, anonymný
  sl: anonimnost, anonimen, anonimno
  sv: anonymitet
  see: anonymisation, privacy
  see bg: анонимен достъп
  see cs: anonymní přístup
  see da: anonym adgang
  see de: anonymes Surfen, Tor-Netzwerk
  see el: ανώνυμη περιήγηση, Tor
  see en: anonymous browsing, Tor
  see es: navegación anónima
  see fr: navigation anonyme
  see it: navigazione anonima
  see nl: anoniem surfen
  see pt: navegação anónima
  see sv: anonym surfning

video surveillance:
  bg: видеонаблюдение, камера за наблюдение, ?камери, CCTV, охранителна камера
  cs: kamerový systém, kamerový dohled, bezpečnostní kamera, CCTV, kamerové systémy
  da: videoovervågning, tv-overvågning, overvågningskamera, CCTV, kameraovervågning
  de: Videoüberwachung, Überwachungskamera, Überwachungskameras, Kameraüberwachung, CCTV
  el: βιντεοεπιτήρηση, κάμερα ασφαλείας, κλειστό κύκλωμα τηλεόρασης, CCTV, ?κάμερες
  en: video surveillance, CCTV, surveillance camera, security camera, camera surveillance, CCTV camera
  es: videovigilancia, cámara de vigilancia, cámara de seguridad, ?cámaras, CCTV
  et: videovalve, valvekaamera, turvakaamera, CCTV
  fi: kameravalvonta, valvontakamera, videovalvonta, turvakamera
  fr: vidéosurveillance, vidéoprotection, caméra de surveillance, ?caméra, vidéo-surveillance
  ga: físfhaireachas, ceamara slándála, CCTV, ceamaraí slándála, físfhaireachais
  hr: videonadzor, nadzorna kamera, CCTV, video nadzor, sigurnosna kamera
  hu: térfigyelő kamera, kamerás megfigyelés, biztonsági kamera, térfigyelő kamerák, biztonsági kamerák, kamerarendszer, CCTV
  it: videosorveglianza, telecamera di sorveglianza, ?telecamere, ?telecamera, telecamere di sicurezza, TVCC
  lt: vaizdo stebėjimas, stebėjimo kamera, apsaugos kamera, ?vaizdo kameros, CCTV
  lv: videonovērošana, novērošanas kamera, ?videokameras, drošības kamera, CCTV
  mt: sorveljanza bil-vidjo, kamera tas-sigurtà, CCTV, ?kameras
  nl: cameratoezicht, bewakingscamera, camerabewaking, bewakingscamera's, beveiligingscamera, CCTV
  pl: monitoring wizyjny, kamera monitoringu, kamera przemysłowa, monitoring miejski, CCTV, ?kamery
  pt: videovigilância, câmara de vigilância, videomonitoramento, ?câmaras, CCTV, câmera de segurança
  ro: supraveghere video, cameră de supraveghere, camere video, CCTV, ?camere
  sk: kamerový systém, kamerový dohľad, bezpečnostná kamera, ?kamery, CCTV, kamerové systémy
  sl: videonadzor, nadzorna kamera, varnostna kamera, CCTV, videonadzorni
  sv: kameraövervakning, övervakningskamera, kamerabevakning, säkerhetskamera, bevakningskamera, CCTV
  see: building security, video analysis, face recognition, police
  see bg: камера за дома
  see cs: kamera na dům
  see hr: kamera za kuću
  see pl: kamera do domu
  see sk: kamera na dom
  see sl: kamera za hišo

alarm system:
  bg: алармена система, охранителна система, СОТ, ?аларма, аларма за дома
  cs: poplašné zařízení, zabezpečovací systém, ?alarm, alarm do domu, EZS
  da: alarmanlæg, tyverialarm, alarmsystem, ?alarm, husalarm
  de: Alarmanlage, Einbruchmeldeanlage, Alarmsystem, ?Alarm, Einbruchalarm
  el: σύστημα συναγερμού, συναγερμός, συναγερμός σπιτιού
  en: alarm system, burglar alarm, intruder alarm, ?alarm, house alarm
  es: sistema de alarma, alarma antirrobo, ?alarma, alarma para casa, alarma de hogar
  et: valvesignalisatsioon, häiresüsteem, ?alarm, signalisatsioon, koduvalve
  fi: hälytysjärjestelmä, murtohälytin, hälytin, hälyttimet, murtohälyttimet, kotihälytin
  fr: système d'alarme, alarme anti-intrusion, ?alarme, alarme maison
  ga: córas aláraim, aláram buirgléara, aláraim, aláram tí
  hr: alarmni sustav, protuprovalni alarm, ?alarm, alarm za kuću, alarmni
  hu: riasztórendszer, riasztó, betörésjelző, lakásriasztó
  it: sistema di allarme, antifurto, ?allarme, antifurto casa, impianto di allarme
  lt: signalizacija, apsaugos sistema, aliarmo sistema
  lv: signalizācija, trauksmes sistēma
  mt: sistema ta' allarm, ?allarm, alarms
  nl: alarmsysteem, inbraakalarm, ?alarm, alarminstallatie
  pl: system alarmowy, alarm antywłamaniowy, ?alarm, alarm domowy
  pt: sistema de alarme, alarme antirroubo, ?alarme, alarme para casa
  ro: sistem de alarmă, alarmă antiefracție, ?alarmă, alarmă casă, sisteme de alarmă
  sk: poplašné zariadenie, zabezpečovací systém, ?alarm, alarm do domu, EZS
  sl: alarmni sistem, protivlomni alarm, ?alarm, alarm za hišo, alarmni
  sv: larmsystem, inbrottslarm, ?larm, hemlarm, villalarm
  see: burglary, building security, fire alarm, door access system
  broader: building security
  see et: häire
  see fi: hälytys
  see fr: télésurveillance
  see hu: riasztás
  see nl: inbraakbeveiliging

building security:
  bg: физическа охрана, охрана на сгради
  cs: ostraha objektů, fyzická ostraha, ostraha
  da: bygningssikkerhed, bevogtning
  de: Gebäudesicherheit, Objektschutz
  el: φύλαξη κτιρίων, φυσική ασφάλεια
  en: building security, physical security
  es: seguridad física
  et: hoone valve, füüsiline turve
  fi: kiinteistöturvallisuus, fyysinen turvallisuus
  fr: sécurité des bâtiments
  ga: slándáil foirgneamh
  hr: zaštita objekata, tjelesna zaštita, osiguranje objekta
  hu: őrzés-védelem, vagyonvédelem
  it: sicurezza degli edifici, sicurezza fisica
  lt: pastatų apsauga, fizinė sauga
  lv: ēku apsardze, fiziskā drošība
  mt: sigurtà tal-bini
  nl: gebouwbeveiliging, fysieke beveiliging
  pl: ochrona obiektów, ochrona fizyczna, ochrona mienia
  pt: segurança de edifícios, segurança física, segurança de prédio
  ro: pază și protecție, securitate fizică, securitatea clădirilor
  sk: ochrana objektov
  sl: varovanje objektov, fizično varovanje
  sv: fastighetssäkerhet, fysisk säkerhet
  see: video surveillance, alarm system, door access system, security service, security guard
  see bg: охрана
  see da: dørmand, dørmænd
  see de: Türsteher
  see el: security
  see en: bouncer
  see et: G4S
  see fi: järjestyksenvalvoja
  see hu: portás, őrzés-védelmi
  see lt: apsauga
  see mt: security
  see nl: portier
  see pl: ochrona
  see ro: bodyguard
  see sk: ochranka
  see sl: varovanje
  see sv: ordningsvakt

security service:
  bg: охранителна фирма, охранител, пазач
  cs: bezpečnostní agentura, ochranka, hlídač, strážný
  da: vagtselskab, vagt, sikkerhedsvagt
  de: Wachschutz, Sicherheitsdienst, Wachdienst, Security-Dienst
  el: εταιρεία φύλαξης, σεκιούριτι
  en: security guard, security company
  es: vigilante de seguridad, seguridad privada, vigilantes, guardia de seguridad
  et: turvafirma, turvamees, turvateenus, turvamehed
  fi: vartiointi, vartija, turvallisuuspalvelu, vartiointiliike
  fr: gardiennage, sécurité privée, agent de sécurité, vigile, société de sécurité
  ga: garda slándála, gardaí slándála, comhlacht slándála
  hr: zaštitar, čuvar, zaštitarska tvrtka
  hu: biztonsági őr, vagyonőr
  it: vigilanza privata, guardia giurata, vigilantes, ?vigilanza
  lt: apsaugos darbuotojas, saugos tarnyba, apsaugininkas
  lv: apsardze, apsargs
  mt: gwardjan tas-sigurtà
  nl: bewaking, beveiliger, beveiligingsbedrijf, bewaker
  pl: ochroniarz, agencja ochrony, stróż
  pt: segurança privada, vigilante, empresa de segurança
  ro: agent de pază, paznic, firmă de pază
  sk: strážna služba, súkromná bezpečnostná služba, strážnik objektu, SBS, strážnik
  sl: varnostnik, čuvaj, varnostna služba
  sv: bevakningsföretag, väktare, vaktbolag, bevakning
  see: building security, security guard

burglary:
  bg: взлом
  cs: vloupání, vloupat
  da: indbrud, indbrudstyv
  de: Einbruch, Wohnungseinbruch, Einbrüche
  el: διάρρηξη
  en: burglary, burglar
  es: robo con fuerza, robo en viviendas
  et: sissemurdmine, sissemurdmise
  fi: murto, asuntomurto
  fr: cambriolage, vol avec effraction, cambrioleur, cambriolé
  ga: buirgléireacht, buirgléirí
  hr: provala, provalnik, provalnici
  hu: betörés, betörő
  it: furto con scasso, furti in abitazione
  lt: įsilaužimas į būstą
  lv: ielaušanās mājoklī
  mt: serq b'sgass
  nl: inbraak, woninginbraak, inbreker, inbraken
  pl: włamanie, włamania
  pt: assalto a residência
  ro: spargere
  sk: vlámanie, vlámať
  sl: vlom, vlomilec, vlomilca
  sv: inbrott, inbrottstjuv
  see: crime, alarm system, theft, robbery, stolen, domestic burglary
  broader: crime
  see cs: lupič
  see en: stolen goods
  see fr: vols et cambriolages
  see pt: roubo
  see ro: spargeri

theft:
  bg: кражба, крадец, крада, крадци
  cs: krádež, zloděj, krást
  da: tyveri, tyv, stjålet, stjæle
  de: Diebstahl, Dieb, gestohlen, stehlen, Diebstähle
  el: κλοπή, κλέφτης
  en: theft, thief, stolen
  es: robo, hurto, ladrones
  et: vargus, vargused
  fi: varkaus, varas, varkaudet, varastettu, varastaa
  fr: ?vol, voleur
  ga: gadaíocht, gadaí, goid, gadaíochta
  hr: krađa, lopov, ukrasti
  hu: lopás, tolvaj, ellopták, ellopott
  it: furto, ladri, furti
  lt: vagystė, vagis, apvogė
  lv: zādzība, zaglis, apzagts
  mt: serq, serqa, ħalliel, ħallelin
  nl: diefstal, dief, gestolen, stelen
  pl: kradzież, złodziej, kraść, złodzieja
  pt: furto, ladrão, ladrões
  ro: furt, furturi, hoț
  sk: krádež, zlodej, kradnúť, zlodeja
  sl: tatvina, tat, ukrasti
  sv: stöld, tjuv, stulen, stjäla
  see: burglary, robbery, crime, stolen, property crime, handling stolen goods
  broader: crime

public safety:
  bg: обществена безопасност
  cs: veřejná bezpečnost
  da: offentlig sikkerhed, tryghed
  de: öffentliche Sicherheit, innere Sicherheit, Ordnung und Sicherheit
  el: δημόσια ασφάλεια, ασφάλεια πολιτών
  en: public safety, public security
  es: seguridad pública, seguridad ciudadana, seguridad en la calle
  et: avalik julgeolek
  fi: yleinen turvallisuus
  fr: sécurité publique, sécurité intérieure
  ga: sábháilteacht phoiblí, slándáil phoiblí
  hr: javna sigurnost
  hu: közbiztonság
  it: sicurezza pubblica, sicurezza urbana, sicurezza dei cittadini, sicurezza in città
  lt: viešasis saugumas
  lv: sabiedriskā drošība
  mt: sigurtà pubblika
  nl: openbare veiligheid, veiligheid op straat
  pl: bezpieczeństwo publiczne
  pt: segurança pública, segurança na rua
  ro: siguranță publică, siguranța cetățenilor, siguranță pe stradă
  sk: verejná bezpečnosť
  sl: javna varnost
  sv: allmän säkerhet
  see: police, crime, civil protection, public order, feeling of safety
  see en: homeland security
  see es: inseguridad
  see et: siseturvalisus
  see fi: sisäinen turvallisuus
  see fr: insécurité, maintien de l'ordre
  see pt: insegurança
  see sv: inre säkerhet

fire:
  bg: пожар, пожари, огън
  cs: požár, požáry, oheň, ohně
  da: brand, ildebrand, ?ild, ?brænder
  de: Brand, Feuer, Brandfall, brennt
  el: πυρκαγιά, φωτιά, φωτιές, πυρκαγιές
  en: fire, fires, fire incident, blaze
  es: incendio, incendios, fuego, arder
  et: tulekahju, põleng
  fi: tulipalo, palo, ?tuli, palaa
  fr: incendie, incendies, feu, ?feux
  ga: dóiteán, tine, dóiteáin, tinte
  hr: požar, požari, vatra
  hu: tűzeset, tűz, tűzesetek
  it: incendio, incendi, fuoco
  lt: gaisras, gaisrai, ugnis
  lv: ugunsgrēks, ugunsgrēki, uguns
  mt: nar, ħruq, nirien kbar, ħruqija
  nl: brand, brandend, vuur
  pl: pożar, pożary, pali się, ogień
  pt: incêndio, incêndios, fogo, arder
  ro: incendiu, incendii, foc, focuri, arde
  sk: požiar, požiare, oheň
  sl: požar, požari, ogenj
  sv: brand, eldsvåda, bränder, eld, brinner
  see: fire brigade, fire protection, wildfire, building fire, dwelling fire
  see bg: запалване
  see de: Großbrand
  see en: burn
  see es: quemar
  see fr: brûler
  see it: bruciare
  see lt: liepsna
  see lv: liesmas
  see nl: brandmelding
  see pt: queimar
  see sv: brandutryckning

fire protection:
  bg: противопожарна защита, противопожарен, противопожарни, пожарна безопасност
  cs: požární ochrana, požární bezpečnost, požární
  da: brandsikring, brandsikkerhed
  de: vorbeugender Brandschutz, Brandschutz
  el: πυροπροστασία, πυρασφάλεια
  en: fire protection, fire safety, fire prevention
  es: protección contra incendios, seguridad contra incendios
  et: tuleohutus
  fi: paloturvallisuus, palontorjunta
  fr: protection incendie, sécurité incendie
  ga: sábháilteacht ó dhóiteán, cosaint ar dhóiteán
  hr: zaštita od požara, protupožarni
  hu: tűzvédelem, tűzbiztonság, tűzvédelmi
  it: protezione antincendio, sicurezza antincendio, antincendio, prevenzione incendi
  lt: priešgaisrinė sauga, gaisrinė sauga, priešgaisrinės priemonės
  lv: ugunsdrošība
  mt: protezzjoni min-nar, sigurtà min-nar
  nl: brandveiligheid, brandpreventie
  pl: ochrona przeciwpożarowa, bezpieczeństwo pożarowe, ppoż, przeciwpożarowy
  pt: proteção contra incêndios, segurança contra incêndios, prevenção de incêndios, SCIE
  ro: protecție împotriva incendiilor, securitate la incendiu, PSI
  sk: požiarna ochrana, ochrana pred požiarmi, požiarny
  sl: požarna varnost, varstvo pred požarom, požarni
  sv: brandskydd, brandsäkerhet
  see: fire, fire alarm, fire hydrant, fire extinguisher, fire brigade, smoke detector
  see da: brandtæppe
  see de: Löschanlage, Brandschutzverordnung
  see el: πιστοποιητικό πυρασφάλειας
  see et: tuleohutuse nõuded
  see fi: sammutuspeite, sprinkleri
  see fr: SSIAP
  see nl: blusdeken
  see ro: autorizație ISU
  see sv: brandfilt

fire extinguisher:
  bg: пожарогасител
  cs: hasicí přístroj, hasičák
  da: brandslukker, ildslukker
  de: Feuerlöscher
  el: πυροσβεστήρας
  en: fire extinguisher, extinguisher
  es: extintor
  et: tulekustuti
  fi: sammutin, palosammutin, sammuttimet
  fr: extincteur
  ga: múchtóir dóiteáin, múchtóirí dóiteáin
  hr: vatrogasni aparat, aparat za gašenje
  hu: tűzoltó készülék, tűzoltókészülék, poroltó
  it: estintore
  lt: gesintuvas
  lv: ugunsdzēsības aparāts, ugunsdzēšamie aparāti
  mt: fire extinguisher, apparat tat-tifi
  nl: brandblusser
  pl: gaśnica
  pt: extintor
  ro: extinctor, stingător, extinctoare
  sk: hasiaci prístroj, hasičák
  sl: gasilni aparat, gasilniki
  sv: brandsläckare
  see: fire protection
  broader: fire protection

fire alarm:
  bg: пожароизвестяване, пожароизвестителна система
  cs: požární hlásič, elektrická požární signalizace, EPS, hlásič požáru
  da: brandalarm, brandmelder
  de: Brandmeldeanlage, Feuermelder, Feueralarm, Brandmelder
  el: πυρανίχνευση, συναγερμός πυρκαγιάς
  en: fire alarm
  es: alarma de incendios
  et: tulekahjusignalisatsioon
  fi: paloilmoitin, palohälytys
  fr: alarme incendie
  ga: aláram dóiteáin
  hr: vatrodojava, dojava požara, detektor požara
  hu: tűzjelző, tűzriasztás
  it: allarme antincendio, allarme incendio
  lt: gaisro signalizacija
  lv: ugunsgrēka signalizācija
  mt: allarm tan-nar
  nl: brandalarm, brandmeldinstallatie, brandmelder
  pl: alarm pożarowy, sygnalizacja pożarowa
  pt: alarme de incêndio
  ro: alarmă de incendiu
  sk: požiarny hlásič, požiarna signalizácia, EPS
  sl: požarni alarm, javljalnik požara
  sv: brandlarm
  see: fire protection, alarm system, smoke detector
  see et: vinguandur
  see fi: palohälytin, häkävaroitin
  see hu: szén-monoxid-érzékelő
  see nl: koolmonoxidemelder
  see pl: czujnik czadu
  broader: fire protection

smoke detector:
  bg: детектор за дим, димен датчик, датчик за дим
  cs: detektor kouře, hlásič kouře
  da: røgalarm, røgdetektor
  de: Rauchmelder
  el: ανιχνευτής καπνού
  en: smoke detector, smoke alarm
  es: detector de humo, alarma de humo
  et: suitsuandur
  fi: palovaroitin, savuilmaisin, palovaroittimet
  fr: détecteur de fumée, DAAF
  ga: brathadóir deataigh, brathadóirí deataigh, aláram deataigh
  hr: detektor dima, dimni alarm
  hu: füstérzékelő, füstjelző
  it: rilevatore di fumo, sensore fumo
  lt: dūmų detektorius, dūmų jutiklis
  lv: dūmu detektors
  mt: ditekter tad-duħħan, smoke detector
  nl: rookmelder
  pl: czujnik dymu, czujka dymu
  pt: detetor de fumo, detector de fumaça
  ro: detector de fum, detectoare de fum, senzor de fum
  sk: detektor dymu, hlásič dymu
  sl: detektor dima, dimni alarm, senzor dima
  sv: brandvarnare, rökdetektor, rökvarnare
  see: fire alarm, fire protection
  broader: fire alarm

fire hydrant:
  bg: пожарен хидрант, хидрант
  cs: hydrant, požární hydrant
  da: brandhane, brandhydrant, hydrant
  de: Hydrant, Hydranten
  el: πυροσβεστικός κρουνός, υδροστόμιο
  en: fire hydrant, hydrant
  es: hidrante, boca de incendio, boca de incendios
  et: hüdrant, tuletõrjehüdrant, hüdrandid, tuletõrjehüdrandi
  fi: paloposti
  fr: borne incendie, bouche d'incendie, poteau d'incendie, hydrant, poteau incendie
  ga: hiodrant, hiodrant dóiteáin
  hr: hidrant, vatrogasni hidrant
  hu: tűzcsap
  it: idrante, idrante antincendio, idranti
  lt: gaisrinis hidrantas, hidrantas
  lv: ugunsdzēsības hidrants, hidrants
  mt: idrant, idrant tan-nar
  nl: brandkraan, hydrant
  pl: hydrant, hydrant przeciwpożarowy
  pt: boca de incêndio, hidrante, marco de incêndio
  ro: hidrant, hidrant de incendiu
  sk: hydrant, požiarny hydrant
  sl: hidrant, požarni hidrant
  sv: brandpost, brandhydrant
  see: fire brigade, fire protection, firefighting water
  see de: Feuerlöschteich
  see et: tuletõrje veevõtukoht

disaster:
  bg: бедствие, бедствия
  cs: katastrofa, mimořádná událost, pohroma
  da: katastrofe
  de: Katastrophe, Katastrophenfall
  el: καταστροφή
  en: disaster, catastrophe, calamity
  es: desastre, catástrofe, calamidad
  et: katastroof, suurõnnetus, suurõnnetused
  fi: katastrofi, suuronnettomuus, suuronnettomuuden
  fr: catastrophe
  ga: tubaiste, tubaistí
  hr: katastrofa
  hu: katasztrófa
  it: disastro, catastrofe, calamità
  lt: nelaimė, katastrofa
  lv: katastrofa, nelaime
  mt: diżastru
  nl: ramp, catastrofe
  pl: katastrofa, klęska, kataklizm
  pt: catástrofe, calamidade, desastre
  ro: dezastru, catastrofă, calamitate, dezastre
  sk: katastrofa, pohroma
  sl: katastrofa
  sv: katastrof
  see: civil protection, natural disaster, flood, earthquake, evacuation
  see bg: авария
  see cs: neštěstí
  see de: Unglück
  see et: õnnetused
  see fi: onnettomuustilanne, onnettomuustilanteen
  see fr: sinistre
  see sk: nešťastie

natural disaster:
  bg: природно бедствие, природни бедствия
  cs: živelní pohroma
  da: naturkatastrofe
  de: Naturkatastrophe
  el: φυσική καταστροφή
  en: natural disaster
  es: desastre natural, catástrofe natural
  et: loodusõnnetus, loodusõnnetused
  fi: luonnonkatastrofi
  fr: catastrophe naturelle
  ga: tubaiste nádúrtha
  hr: prirodna katastrofa, elementarna nepogoda, nepogoda
  hu: természeti katasztrófa
  it: calamità naturale
  lt: stichinė nelaimė
  lv: dabas katastrofa, dabas stihija
  mt: diżastru naturali
  nl: natuurramp
  pl: klęska żywiołowa, katastrofa naturalna
  pt: desastre natural, desastres naturais
  ro: dezastru natural, dezastre naturale
  sk: živelná pohroma, prírodná katastrofa
  sl: naravna nesreča, ujma
  sv: naturkatastrof
  see: disaster, flood, earthquake, storm
  broader: disaster

emergency plan:
  bg: авариен план, план за действие при бедствия
  cs: havarijní plán, krizový plán, nouzový plán, krizové plány
  da: beredskabsplan, nødplan
  de: Alarmplan, Krisenplan, Katastrophenplan, Katastrophenschutzplan, Notfallpläne, Notfallplan
  el: σχέδιο έκτακτης ανάγκης, σχέδιο αντιμετώπισης κρίσεων
  en: emergency plan, crisis plan, contingency plan
  es: plan de emergencia, plan de autoprotección, plan de contingencia
  et: hädaolukorra plaan, kriisiplaan
  fi: valmiussuunnitelma, pelastussuunnitelma
  fr: plan d'urgence, plan de secours, plan communal de sauvegarde
  ga: plean éigeandála
  hr: plan zaštite i spašavanja, krizni plan, plan za izvanredne situacije
  hu: veszélyelhárítási terv, vészhelyzeti terv
  it: piano di emergenza, piano di protezione civile, piano di evacuazione comunale
  lt: ekstremaliųjų situacijų planas
  lv: ārkārtas rīcības plāns, civilās aizsardzības plāns
  mt: pjan ta' emerġenza, pjan ta' kontinġenza
  nl: noodplan, rampenplan, crisisplan, rampenplannen
  pl: plan awaryjny, plan zarządzania kryzysowego, plan kryzysowy
  pt: plano de emergência, plano municipal de emergência, medidas de autoproteção, plano de contingência
  ro: plan de urgență, plan de intervenție, planuri de urgență, plan de apărare
  sk: havarijný plán, krízový plán, núdzový plán
  sl: načrt zaščite in reševanja, krizni načrt
  sv: beredskapsplan, krisplan
  see: civil protection, evacuation, emergency preparedness, business continuity, crisis exercise, emergency supplies
  broader: emergency preparedness
  see de: Einsatzplan
  see fr: ORSEC
  see pl: plan kryzysowy firmy

emergency preparedness:
  bg: готовност при бедствия
  cs: krizová připravenost
  da: kriseberedskab
  de: Krisenvorsorge, Notfallvorsorge
  el: ετοιμότητα έκτακτης ανάγκης
  en: emergency preparedness, preparedness
  es: preparación para emergencias
  et: kriisivalmidus, kriisideks valmistumine
  fi: häiriötilanteisiin varautuminen
  fr: préparation aux urgences
  ga: ullmhacht éigeandála
  hr: pripravnost za krize
  hu: vészhelyzeti felkészültség
  it: preparazione alle emergenze
  lt: pasirengimas ekstremalioms situacijoms
  lv: gatavība ārkārtas situācijām
  mt: tħejjija għall-emerġenzi
  nl: crisisparaatheid
  pl: gotowość kryzysowa
  pt: preparação para emergências
  ro: pregătire pentru urgențe
  sk: krízová pripravenosť
  sl: pripravljenost na nesreče
  sv: hemberedskap
  see: emergency plan, civil protection, emergency supplies, strategic reserve

evacuation:
  bg: евакуация, евакуирам, евакуационен, евакуационни
  cs: evakuace, evakuovat, evakuační
  da: evakuering, evakuere
  de: Evakuierung, evakuieren
  el: εκκένωση
  en: evacuation
  es: evacuación, evacuar
  et: evakuatsioon
  fi: evakuointi, evakuoida, evakuoinnin
  fr: évacuation
  ga: aslonnú, aslonnaithe
  hr: evakuacija, evakuirati, evakuacijski
  hu: kiürítés, evakuáció, evakuálni, kimenekítés
  it: evacuazione
  lt: evakuacija
  lv: evakuācija
  mt: evakwazzjoni
  nl: evacuatie, evacueren, ontruiming
  pl: ewakuacja, ewakuować, ewakuacyjny
  pt: evacuação, evacuar
  ro: evacuare, evacuări
  sk: evakuácia, evakuovať, evakuačný, evakuácií
  sl: evakuacija, evakuirati, evakuacijski
  sv: evakuering, utrymning, evakuera, utrymma
  see: disaster, emergency shelter, emergency plan, evacuation route, assembly point, emergency exit
  see fi: hätäpoistuminen
  see pt: ponto de encontro

evacuation route:
  bg: евакуационен маршрут
  cs: úniková cesta
  da: flugtvej
  de: Fluchtweg, Rettungsweg, Evakuierungsroute, Evakuierungswege
  el: οδός διαφυγής
  en: evacuation route, escape route, emergency route
  es: vía de evacuación, vías de evacuación, ruta de evacuación
  et: evakuatsioonitee
  fi: poistumistie, poistumisteiden
  fr: itinéraire d'évacuation
  ga: bealach éalaithe
  hr: put za evakuaciju
  hu: menekülési útvonal
  it: via di fuga, vie di fuga
  lt: evakuacijos kelias
  lv: evakuācijas ceļš
  mt: rotta ta' evakwazzjoni
  nl: vluchtroute, vluchtweg, vluchtroutes, evacuatieroute
  pl: droga ewakuacyjna
  pt: via de evacuação
  ro: cale de evacuare, căi de evacuare
  sk: úniková cesta, únikových ciest
  sl: evakuacijska pot
  sv: utrymningsväg
  see: evacuation, emergency exit, assembly point, civil protection
  see nl: urgentieroute

emergency shelter:
  bg: бомбоубежище, скривалище, защитно съоръжение, скривалища, бомбоубежища
  cs: protiletecký kryt, úkryt, civilní kryt, kryt
  da: beskyttelsesrum, sikringsrum
  de: Schutzraum, Luftschutzkeller, Notunterkunft
  el: καταφύγιο, καταφύγιο πολιτικής άμυνας
  en: emergency shelter, bomb shelter, air-raid shelter, nuclear shelter, ?shelters
  es: refugio antiaéreo, refugio de emergencia, refugio nuclear
  et: varjumiskoht, varjumiskohti
  fi: pommisuoja, sirpalesuoja
  fr: abri antiaérien, abri d'urgence, abri antiatomique
  ga: foscadán éigeandála, foscadán aer-ruathair
  hr: sklonište, zaklon
  hu: óvóhely
  it: rifugio antiaereo, ricovero di emergenza, rifugio antiatomico
  lt: slėptuvė
  lv: bumbu patvertne
  mt: xelter, xelter tal-gwerra
  nl: schuilkelder, schuilplaats, noodopvang
  pl: schron, miejsce schronienia, ukrycie
  pt: abrigo antiaéreo, abrigo de emergência, abrigo nuclear
  ro: adăpost antiaerian, adăpost de protecție civilă, adăposturi antiaeriene, adăposturi
  sk: protiletecký kryt, úkryt civilnej ochrany, kryt, úkryt
  sl: zaklonišče
  sv: skyddsrummen
  see: civil protection, evacuation, bunker, air-raid shelter
  see es: punto de evacuación
  see fr: abris
  see it: aree di emergenza
  see lt: priedangos žemėlapis
  see pl: miejsce ewakuacji

alert notification:
  bg: известие, известяване, аларма за събитие, известия, уведомление, предупреждение
  cs: upozornění, notifikace, oznámení, upozornit, oznámit
  da: notifikation, varsling, advisering, advarsel, besked ved alarm
  de: Benachrichtigung, Alarmierung, Alarmmeldung, Alert
  el: ειδοποίηση, ειδοποιήσεις, alert, ενημέρωση με μήνυμα
  en: alert notification, notification, alerting
  es: notificación, notificaciones, aviso, ?alertas
  et: teavitus, hoiatusteade, teavitused, teade, hoiatusteated, teated
  fi: ilmoitus, hälytysviesti, ilmoitukset, hälytysviestit, varoitus, notifikaatio, varoituksen
  fr: notification, alerte, notifications, ?prévenir
  ga: fógra, fógraí, foláireamh
  hr: obavijest, upozorenje, obavješćivanje
  hu: értesítés, figyelmeztetés, riasztási értesítés
  it: notifica, avviso, notifiche, ?alert
  lt: pranešimas, įspėjimas
  lv: paziņojums, brīdinājums
  mt: notifika, twissija, alert
  nl: melding, notificatie, waarschuwing, notificaties, alert
  pl: powiadomienie, powiadomienia, alert, alarmowanie
  pt: notificação, notificações, alerta, avisar
  ro: notificare, notificări, alertă, ?avertizare, ?avertizări
  sk: upozornenie, notifikácia, oznámenie, upozorniť, oznámiť
  sl: obvestilo, opozorilo, obveščanje
  sv: notis, avisering, varning, larm-sms, notifikation
  see: IT monitoring, public warning, push notification
  see bg: напомняне
  see cs: připomínka, připomínek
  see da: sirenevarsel
  see hr: podsjetnik, podsjetnici
  see pl: przypomnienie
  see sk: pripomienka, pripomienok
  see sl: opomnik

emergency radio:
  bg: радиовръзка за спешни служби
  cs: rádiová síť záchranných složek
  da: beredskabsradio
  de: Behördenfunk, ?Digitalfunk, BOS-Funk
  el: ραδιοεπικοινωνίες έκτακτης ανάγκης
  en: emergency radio, public safety radio
  es: radio de emergencias, red de emergencias
  et: operatiivraadioside
  fi: viranomaisverkko, viranomaisradio
  fr: radio de secours
  ga: raidió éigeandála
  hr: radiokomunikacija žurnih službi
  hu: egységes digitális rádiórendszer
  it: radio di emergenza, rete radio di emergenza
  lt: tarnybinis radijo ryšys
  lv: operatīvo dienestu radiosakari
  mt: radju ta' emerġenza
  nl: noodcommunicatie
  pl: łączność służb ratunkowych
  pt: rádio de emergência
  ro: comunicații radio de urgență
  sk: rádiová sieť záchranných zložiek
  sl: radijske zveze reševalnih služb
  sv: blåljusradio
  see: emergency services, civil protection, TETRA, endpoint detection and response
  see da: SINE
  see en: mission-critical communication
  see et: ESTER
  see fi: VIRVE
  see fr: réseau radio du futur
  see nl: C2000
  see pl: łączność krytyczna
  see pt: SIRESP
  see sv: Rakel

TETRA:
  bg: TETRA
  cs: TETRA
  da: TETRA
  de: TETRA
  el: TETRA
  en: TETRA
  es: TETRA
  et: TETRA
  fi: TETRA
  fr: TETRA
  ga: TETRA
  hr: TETRA
  hu: TETRA
  it: TETRA
  lt: TETRA
  lv: TETRA
  mt: TETRA
  nl: TETRA
  pl: TETRA
  pt: TETRA
  ro: TETRA
  sk: TETRA
  sl: TETRA
  sv: TETRA
  see: emergency radio, two-way radio
  broader: emergency radio

weapon:
  bg: оръжие, оръжия
  cs: zbraň
  da: våben
  de: Waffe
  el: όπλο
  en: weapon
  es: arma, armas
  et: relv
  fi: ase
  fr: arme, armes
  ga: ?arm
  hr: oružje
  hu: fegyver
  it: arma, armi
  lt: ginklas
  lv: ierocis
  mt: ?arma
  nl: ?wapen, wapens
  pl: broń
  pt: arma, armas
  ro: armă, arme
  sk: zbraň
  sl: orožje
  sv: vapen
  see: crime, armed forces, firearm, firearms licence, ammunition, arms exports
  see bg: пистолет, пушка
  see cs: pistole
  see da: pistol, gevær, jagtvåben
  see de: Pistole
  see el: οπλοφορία
  see en: rifle
  see es: pistola, escopeta
  see et: püss
  see fi: pistooli, metsästysase, kivääri
  see fr: fusil
  see hr: pištolj, puška
  see hu: pisztoly, puska, puskák
  see it: pistola, fucile
  see lt: šautuvas
  see lv: šautene
  see mt: xkubetta
  see nl: pistool, geweer
  see pl: pistolet, karabin
  see pt: pistola, espingarda
  see ro: pistol, pușcă
  see sk: pištoľ, puška
  see sl: pištola, puška
  see sv: gevär, pistol

firearm:
  bg: огнестрелно оръжие
  cs: střelná zbraň
  da: skydevåben
  de: Schusswaffe, Feuerwaffe
  el: πυροβόλο όπλο
  en: firearm, gun
  es: arma de fuego, armas de fuego
  et: tulirelv
  fi: ampuma-ase
  fr: arme à feu
  ga: arm tine, gunna, gunnaí, airm tine
  hr: vatreno oružje
  hu: lőfegyver
  it: arma da fuoco, armi da fuoco
  lt: šaunamasis ginklas
  lv: šaujamierocis
  mt: arma tan-nar
  nl: vuurwapen
  pl: broń palna
  pt: arma de fogo, armas de fogo
  ro: armă de foc, arme de foc
  sk: strelná zbraň
  sl: strelno orožje
  sv: skjutvapen
  see: weapon, firearms licence, ammunition
  broader: weapon

unexploded ordnance:
  bg: невзривен боеприпас
  cs: nevybuchlá munice
  da: ueksploderet ammunition
  de: Kampfmittel, Blindgänger, Bombenfund
  el: πυρομαχικά που δεν έχουν εκραγεί
  en: unexploded ordnance, unexploded bomb
  es: munición sin explotar, bomba sin explotar
  et: lõhkemata lahingumoon
  fi: räjähtämätön ammus
  fr: munition non explosée
  ga: ordanás neamhphléasctha
  hr: neeksplodirano ubojno sredstvo
  hu: fel nem robbant lőszer
  it: ordigno inesploso, bonifica bellica
  lt: nesprogusi amunicija
  lv: nesprāgusi munīcija
  mt: munizzjon mhux splodut
  nl: niet-ontplofte explosieven, niet gesprongen explosieven
  pl: niewybuch, niewypał
  pt: munições por explodir
  ro: muniție neexplodată
  sk: nevybuchnutá munícia
  sl: neeksplodirana ubojna sredstva
  sv: oexploderad ammunition
  see: war, public safety, explosives, landmine, demining, ammunition
  see bg: бомба, сапьор
  see cs: pyrotechnik, bomba, mina, pyrotechnici
  see da: bombe
  see el: βόμβα
  see en: bomb disposal, bomb
  see es: artefacto explosivo
  see et: pomm, demineerija
  see fi: raivaus räjähteistä
  see ga: buama, buamaí
  see hr: bomba, mina, minski sumnjivo
  see hu: bombahatástalanítás
  see lt: bomba
  see lv: bumba, spridzeklis
  see mt: bomba
  see nl: explosievenopruiming
  see pl: bomba, saper, mina
  see pt: engenho explosivo
  see sk: pyrotechnik, bomba, mína, pyrotechnici
  see sl: bomba, mina, minsko polje
  see sv: röjning av ammunition

explosives:
  bg: взривни вещества, експлозив
  cs: výbušniny
  da: sprængstof
  de: Sprengstoff
  el: εκρηκτικά
  en: explosives
  es: explosivos
  et: lõhkeaine
  fi: räjähteet
  fr: explosifs
  ga: pléascáin
  hr: eksploziv
  hu: robbanóanyag
  it: esplosivi
  lt: sprogmenys
  lv: sprāgstvielas
  mt: splussivi
  nl: explosieven
  pl: materiały wybuchowe
  pt: explosivos
  ro: explozivi
  sk: výbušniny
  sl: eksploziv
  sv: sprängämne
  see: unexploded ordnance, dangerous goods, landmine, demining

missing person:
  bg: изчезнало лице, изчезнал
  cs: pohřešovaná osoba, pohřešovaní, ztracený člověk
  da: savnet person, forsvundet, savnede personer
  de: vermisste Person, Vermisste
  el: αγνοούμενος, εξαφανισμένο πρόσωπο, εξαφάνιση
  en: missing person, missing persons, missing people, lost person
  es: persona desaparecida, desaparecidos
  et: kadunud isik, kadunud inimene, kadunud inimesed
  fi: kadonnut henkilö, kadonnut, kadonneet
  fr: personne disparue, disparitions, disparu
  ga: duine ar iarraidh, daoine ar iarraidh
  hr: nestala osoba, nestao, nestali
  hu: eltűnt személy, eltűnt, eltűntek
  it: persona scomparsa, persone scomparse, scomparso, scomparsi, persone smarrite
  lt: dingęs asmuo, dingęs žmogus, dingę žmonės
  lv: pazudusi persona, pazudis cilvēks, bezvēsts pazudušie, pazuduši cilvēki
  mt: persuna nieqsa, nies neqsin
  nl: vermiste persoon, vermissing, vermist
  pl: osoba zaginiona, zaginieni, zaginiony, zaginięcie
  pt: pessoa desaparecida, desaparecidos
  ro: persoană dispărută, persoane dispărute, dispărut
  sk: nezvestná osoba, nezvestný
  sl: pogrešana oseba, pogrešan
  sv: försvunnen person, försvunna personer, försvunnen, saknad
  see: police, search and rescue, wanted person
  see bg: издирване
  see cs: pátrání po osobách
  see da: efterlysning
  see el: Silver Alert, Amber Alert
  see en: missing child
  see fi: etsintäkuulutus, etsintäkuulutuksen
  see fr: avis de recherche
  see hr: potraga za osobama
  see hu: körözés
  see lv: pazudis bērns
  see nl: opsporing verzocht, vermiste kinderen
  see pl: Itaka
  see ro: copii dispăruți
  see sk: pátranie po osobách
  see sv: efterlysning, Missing People

mobile device management:
  bg: управление на мобилни устройства, MDM
  cs: správa mobilních zařízení, MDM
  da: mobilenhedsadministration, MDM
  de: Mobilgeräteverwaltung, MDM
  el: διαχείριση κινητών συσκευών, MDM
  en: mobile device management, MDM
  es: gestión de dispositivos móviles, MDM
  et: mobiilseadmete haldus, MDM
  fi: mobiililaitteiden hallinta, MDM
  fr: gestion des appareils mobiles, gestion de terminaux mobiles, MDM
  ga: bainistíocht gléasanna soghluaiste, MDM
  hr: upravljanje mobilnim uređajima, MDM
  hu: mobileszköz-kezelés, MDM
  it: gestione dei dispositivi mobili, MDM
  lt: mobiliųjų įrenginių valdymas, MDM
  lv: mobilo ierīču pārvaldība, MDM
  mt: ġestjoni tal-apparat mobbli, MDM
  nl: beheer van mobiele apparaten, MDM
  pl: zarządzanie urządzeniami mobilnymi, MDM
  pt: gestão de dispositivos móveis, MDM
  ro: gestionarea dispozitivelor mobile, MDM
  sk: správa mobilných zariadení, MDM
  sl: upravljanje mobilnih naprav, MDM
  sv: hantering av mobila enheter, MDM
  see: endpoint security, device management
  broader: device management

blocklist:
  bg: черен списък, списък за блокиране
  cs: blokační seznam, černá listina
  da: blokeringsliste, sortliste
  de: Sperrliste, schwarze Liste, Blockliste
  el: λίστα αποκλεισμού, μαύρη λίστα
  en: blocklist, blacklist, block list
  es: lista de bloqueo, lista negra
  et: blokeerimisloend, must nimekiri
  fi: estolista, musta lista
  fr: liste de blocage, liste noire
  ga: liosta bacála, dúliosta
  hr: popis blokiranih, crna lista
  hu: tiltólista, feketelista
  it: lista di blocco, lista nera
  lt: blokavimo sąrašas, juodasis sąrašas
  lv: bloķēšanas saraksts, melnais saraksts
  mt: lista ta' mblukkar, lista sewda
  nl: blokkeerlijst, zwarte lijst
  pl: lista blokowanych, czarna lista
  pt: lista de bloqueio, lista negra
  ro: listă de blocare, listă neagră
  sk: zoznam blokovaných, čierna listina
  sl: seznam blokiranih, črni seznam
  sv: blockeringslista, spärrlista, svartlista
  see: threat intelligence, email security
  see en: IP reputation

espionage:
  bg: шпионаж, шпионин
  cs: špionáž, špion
  da: spionage, spion
  de: Spionage, Spion
  el: κατασκοπεία, κατάσκοπος
  en: espionage, spy
  es: espionaje, espía
  et: spionaaž, spioon
  fi: vakoilu, vakooja, vakoilla
  fr: espionnage, espion
  ga: spiaireacht, spiaireachta
  hr: špijunaža, špijun
  hu: kémkedés, kém
  it: spionaggio, spia
  lt: šnipinėjimas, šnipas
  lv: spiegošana, spiegs
  mt: spjunaġġ
  nl: spionage, spion
  pl: szpiegostwo, szpieg, szpiegowski, szpiedzy
  pt: espionagem, espião, espiões
  ro: spionaj, spion
  sk: špionáž, špión
  sl: vohunjenje, vohun, vohunski
  sv: spionage, spion
  see: cyberattack, trade secret, industrial espionage, intelligence service, spyware
  see bg: разузнаване, ДАНС
  see da: PET
  see de: Verfassungsschutz
  see el: ΕΥΠ
  see es: CNI
  see et: luure, KAPO
  see fi: Supo
  see fr: DGSE
  see hr: obavještajni
  see lt: VSD
  see lv: VDD
  see nl: AIVD
  see pl: wywiad wojskowy, wywiad
  see pt: SIS
  see sl: obveščevalci
  see sv: SÄPO

industrial espionage:
  bg: индустриален шпионаж
  cs: průmyslová špionáž
  da: industrispionage
  de: Wirtschaftsspionage
  el: βιομηχανική κατασκοπεία
  en: industrial espionage
  es: espionaje industrial
  et: tööstusspionaaž
  fi: yritysvakoilu
  fr: espionnage industriel
  ga: spiaireacht thionsclaíoch
  hr: industrijska špijunaža
  hu: ipari kémkedés
  it: spionaggio industriale
  lt: pramoninis šnipinėjimas
  lv: rūpnieciskā spiegošana
  mt: spjunaġġ industrijali
  nl: bedrijfsspionage
  pl: szpiegostwo przemysłowe
  pt: espionagem industrial
  ro: spionaj industrial
  sk: priemyselná špionáž
  sl: industrijsko vohunjenje
  sv: industrispionage
  see: espionage, trade secret, intelligence service
  broader: espionage

security classification:
  bg: класифицирана информация, ниво на секретност
  cs: utajované informace, stupeň utajení
  da: klassificerede oplysninger, klassifikation af oplysninger
  de: Verschlusssache, Geheimhaltungsstufe
  el: διαβαθμισμένες πληροφορίες, βαθμός ασφαλείας
  en: security classification, classified information
  es: información clasificada, clasificación de seguridad
  et: salastatud teave, riigisaladus
  fi: turvallisuusluokitus, turvallisuusluokiteltu tieto, turvallisuusluokituksen
  fr: informations classifiées, secret défense, classification de sécurité
  ga: faisnéis rúnaicmithe, aicmiú slándála
  hr: klasificirani podaci, stupanj tajnosti
  hu: minősített adat, minősítési szint
  it: informazioni classificate, classifica di segretezza
  lt: įslaptinta informacija, slaptumo žyma
  lv: klasificēta informācija, valsts noslēpums
  mt: informazzjoni klassifikata
  nl: gerubriceerde informatie, geclassificeerde informatie, staatsgeheim
  pl: informacje niejawne, klauzula tajności
  pt: informação classificada, segredo de Estado
  ro: informații clasificate, secret de stat
  sk: utajované skutočnosti, stupeň utajenia
  sl: tajni podatki, stopnja tajnosti
  sv: säkerhetsskyddsklassificerade uppgifter, informationsklassning
  see: confidentiality, data security
  see de: Schutzbedarf
  see en: confidential information, security clearance
  see fi: salassa pidettävä tieto
  see sv: sekretess

integrity check:
  bg: проверка на целостта
  cs: kontrola integrity
  da: integritetskontrol
  de: Integritätsprüfung
  el: έλεγχος ακεραιότητας
  en: integrity check
  es: comprobación de integridad
  et: tervikluse kontroll
  fi: eheystarkistus, eheystarkistuksen
  fr: contrôle d'intégrité
  ga: seiceáil sláine
  hr: provjera cjelovitosti
  hu: sértetlenség ellenőrzése
  it: controllo di integrità
  lt: vientisumo tikrinimas
  lv: integritātes pārbaude, integritātes pārbaužu
  mt: verifika tal-integrità
  nl: integriteitscontrole
  pl: kontrola integralności
  pt: verificação de integridade
  ro: verificarea integrității
  sk: kontrola integrity
  sl: preverjanje celovitosti
  sv: integritetskontroll
  see: electronic signature, data security, data integrity, checksum, hash function

data integrity:
  bg: цялост на данните
  cs: integrita dat
  da: dataintegritet
  de: Datenintegrität
  el: ακεραιότητα δεδομένων
  en: data integrity
  es: integridad de los datos
  et: andmete terviklus
  fi: tietojen eheys
  fr: intégrité des données
  ga: sláine sonraí
  hr: cjelovitost podataka
  hu: adatintegritás
  it: integrità dei dati
  lt: duomenų vientisumas
  lv: datu integritāte
  mt: integrità tad-data
  nl: data-integriteit
  pl: integralność danych
  pt: integridade dos dados
  ro: integritatea datelor
  sk: integrita údajov
  sl: celovitost podatkov
  sv: dataintegritet
  see: integrity check, data security, checksum, hash function

checksum:
  bg: контролна сума
  cs: kontrolní součet
  da: kontrolsum
  de: Prüfsumme, Hashwert
  el: άθροισμα ελέγχου
  en: checksum
  es: suma de verificación
  et: kontrollsumma
  fi: tarkistussumma
  fr: somme de contrôle
  ga: suim sheiceála
  hr: kontrolni zbroj
  hu: ellenőrzőösszeg
  it: somma di controllo
  lt: kontrolinė suma
  lv: kontrolsumma
  mt: checksum
  nl: controlegetal, checksum
  pl: suma kontrolna
  pt: soma de verificação
  ro: sumă de control
  sk: kontrolný súčet
  sl: kontrolna vsota
  sv: kontrollsumma
  see: integrity check, hash function, data integrity
  broader: integrity check

hash function:
  bg: хеш функция, хеш
  cs: hashovací funkce, hash
  da: hashfunktion
  de: Hashfunktion
  el: συνάρτηση κατακερματισμού
  en: hash function
  es: función hash
  et: räsifunktsioon
  fi: tiivistefunktio
  fr: fonction de hachage
  ga: haisfheidhm
  hr: hash funkcija, hash
  hu: hasítófüggvény
  it: funzione di hash
  lt: maišos funkcija
  lv: jaucējfunkcija
  mt: funzjoni hash
  nl: hashfunctie
  pl: funkcja skrótu, hash
  pt: função hash
  ro: funcție hash
  sk: hašovacia funkcia, hash
  sl: zgoščevalna funkcija, hash
  sv: hashfunktion
  see: integrity check, checksum, cryptography, data integrity
  broader: cryptography

API key:
  bg: API ключ
  cs: API klíč
  da: API-nøgle
  de: API-Schlüssel, API-Token
  el: κλειδί API
  en: API key, API token
  es: clave de API
  et: API-võti
  fi: API-avain, API-avaimen
  fr: clé d'API
  ga: eochair API
  hr: API ključ
  hu: API-kulcs
  it: chiave API
  lt: API raktas
  lv: API atslēga
  mt: ċavetta tal-API
  nl: API-sleutel
  pl: klucz API
  pt: chave de API
  ro: cheie API
  sk: kľúč API
  sl: ključ API
  sv: API-nyckel, API-nycklar
  see: authentication, application programming interface, access token, OAuth

access token:
  bg: токен за достъп
  cs: přístupový token
  da: adgangstoken
  de: Zugriffstoken
  el: διακριτικό πρόσβασης
  en: access token
  es: token de acceso
  et: pääsutõend
  fi: käyttöoikeustunnus, käyttöoikeustunnuksen
  fr: jeton d'accès
  ga: ceadchomhartha rochtana
  hr: pristupni token
  hu: hozzáférési token
  it: token di accesso
  lt: prieigos raktas
  lv: piekļuves marķieris
  mt: token tal-aċċess
  nl: toegangstoken
  pl: token dostępu
  pt: token de acesso
  ro: token de acces
  sk: prístupový token
  sl: dostopni žeton
  sv: åtkomsttoken
  see: API key, OAuth

web security:
  bg: сигурност на уебсайтове, защита на уебсайт
  cs: zabezpečení webu, bezpečnost webových stránek
  da: hjemmesidesikkerhed, websikkerhed
  de: Websicherheit, Website-Sicherheit
  el: ασφάλεια ιστοσελίδων, ασφάλεια ιστού
  en: web security, website security
  es: seguridad web, seguridad de sitios web
  et: veebiturve, veebilehe turvalisus, veebiturbe
  fi: verkkosivujen tietoturva, verkkosivuston turvallisuus
  fr: sécurité web, sécurité des sites web
  ga: slándáil gréasáin, slándáil suímh ghréasáin
  hr: sigurnost web-stranica, web sigurnost
  hu: webbiztonság, weboldal biztonsága
  it: sicurezza web, sicurezza dei siti web
  lt: svetainių saugumas, žiniatinklio saugumas
  lv: tīmekļa drošība, vietnes drošība
  mt: sigurtà tal-web
  nl: websitebeveiliging, webbeveiliging
  pl: bezpieczeństwo stron internetowych, bezpieczeństwo sieci web
  pt: segurança web, segurança de sítios web
  ro: securitate web, securitatea site-urilor
  sk: bezpečnosť webu, zabezpečenie webových stránok
  sl: spletna varnost, varnost spletnih strani
  sv: webbsäkerhet, webbplatssäkerhet
  see: application security, secure connection, web application firewall, HTTPS
  broader: cybersecurity
  see en: DNSSEC

security service provider:
  bg: доставчик на услуги за киберсигурност
  cs: poskytovatel bezpečnostních služeb
  da: sikkerhedsleverandør
  de: IT-Sicherheitsdienstleister, Managed Security
  el: πάροχος υπηρεσιών ασφαλείας
  en: security service provider, managed security service, MSSP
  es: servicios gestionados de seguridad, MSSP
  et: küberturbeteenus, küberturbeteenused
  fi: tietoturvapalvelu
  fr: prestataire de cybersécurité, services de sécurité gérés
  ga: seirbhís bhainistithe slándála
  hr: pružatelj sigurnosnih usluga
  hu: kiberbiztonsági szolgáltató
  it: servizi di sicurezza gestiti
  lt: saugumo paslaugų teikėjas
  lv: drošības pakalpojumu sniedzējs
  mt: fornitur ta' servizzi tas-sigurtà
  nl: beheerde beveiligingsdienst
  pl: dostawca usług bezpieczeństwa
  pt: serviços de segurança geridos
  ro: servicii de securitate gestionate
  sk: poskytovateľ bezpečnostných služieb
  sl: ponudnik varnostnih storitev
  sv: säkerhetsleverantör, hanterade säkerhetstjänster
  see: cybersecurity, security operations centre, security consulting
  broader: IT service provider

security consulting:
  bg: консултации по киберсигурност
  cs: konzultace kybernetické bezpečnosti
  da: it-sikkerhedsrådgivning
  de: Sicherheitsberatung
  el: συμβουλευτική κυβερνοασφάλειας
  en: security consulting
  es: consultoría de ciberseguridad
  et: turvanõustamine, turvanõustamise
  fi: tietoturvakonsultointi, tietoturvakonsultoinnin
  fr: conseil en cybersécurité
  ga: comhairleoireacht slándála
  hr: savjetovanje o kibersigurnosti
  hu: biztonsági tanácsadás
  it: consulenza sulla sicurezza informatica
  lt: kibernetinio saugumo konsultacijos
  lv: kiberdrošības konsultācijas
  mt: konsulenza dwar is-sigurtà
  nl: beveiligingsadvies
  pl: doradztwo w zakresie cyberbezpieczeństwa
  pt: consultoria em cibersegurança
  ro: consultanță în securitate cibernetică
  sk: poradenstvo v kybernetickej bezpečnosti
  sl: svetovanje o kibernetski varnosti
  sv: säkerhetskonsult
  see: security service provider, IT consulting
  broader: consulting

public event safety:
  bg: безопасност на масови прояви
  cs: bezpečnost veřejných akcí
  da: sikkerhed ved arrangementer
  de: Veranstaltungssicherheit
  el: ασφάλεια εκδηλώσεων
  en: public event safety, event security
  es: seguridad en eventos
  et: ürituste turvalisus
  fi: tapahtumaturvallisuus, yleisötilaisuuden turvallisuus, tapahtumaturvallisuuden
  fr: sécurité des événements
  ga: sábháilteacht imeachtaí
  hr: sigurnost javnih okupljanja
  hu: rendezvénybiztonság, rendezvénybiztosítás
  it: sicurezza degli eventi
  lt: renginių saugumas
  lv: pasākumu drošība
  mt: sigurtà tal-avvenimenti
  nl: evenementenveiligheid
  pl: bezpieczeństwo imprez masowych
  pt: segurança de eventos
  ro: siguranța evenimentelor
  sk: bezpečnosť podujatí
  sl: varnost prireditev
  sv: evenemangssäkerhet, publiksäkerhet
  see: public safety, event, crowd management

crowd management:
  bg: управление на тълпи
  cs: řízení davu
  da: crowd management
  de: Besucherlenkung, Crowd Management
  el: διαχείριση πλήθους
  en: crowd management
  es: control de multitudes
  et: rahvahulga juhtimine
  fi: väkijoukkojen hallinta
  fr: gestion des foules
  ga: bainistíocht slua
  hr: upravljanje masom
  hu: tömegkezelés
  it: gestione della folla
  lt: minios valdymas
  lv: pūļa pārvaldība
  mt: ġestjoni tal-folol
  nl: crowdmanagement
  pl: zarządzanie tłumem
  pt: gestão de multidões
  ro: gestionarea mulțimilor
  sk: riadenie davu
  sl: upravljanje množic
  sv: crowd management
  see: public event safety

security architecture:
  bg: архитектура за сигурност
  cs: bezpečnostní architektura
  da: sikkerhedsarkitektur
  de: Sicherheitsarchitektur
  el: αρχιτεκτονική ασφαλείας
  en: security architecture
  es: arquitectura de seguridad
  et: turvaarhitektuur
  fi: tietoturva-arkkitehtuuri
  fr: architecture de sécurité
  ga: ailtireacht slándála
  hr: sigurnosna arhitektura
  hu: biztonsági architektúra
  it: architettura di sicurezza
  lt: saugumo architektūra
  lv: drošības arhitektūra
  mt: arkitettura tas-sigurtà
  nl: beveiligingsarchitectuur
  pl: architektura bezpieczeństwa
  pt: arquitetura de segurança
  ro: arhitectură de securitate
  sk: bezpečnostná architektúra
  sl: varnostna arhitektura
  sv: säkerhetsarkitektur
  see: zero trust, cybersecurity, security by design
  see bg: сигурна инфраструктура
  broader: cybersecurity

security by design:
  bg: security by design
  cs: security by design
  da: security by design
  de: security by design
  el: security by design
  en: security by design
  es: security by design, seguridad desde el diseño
  et: security by design
  fi: security by design
  fr: security by design, sécurité dès la conception
  ga: security by design
  hr: security by design
  hu: security by design
  it: security by design, sicurezza fin dalla progettazione
  lt: security by design
  lv: security by design
  mt: security by design
  nl: security by design
  pl: security by design
  pt: security by design
  ro: security by design
  sk: security by design
  sl: security by design
  sv: security by design
  see: security architecture, privacy by design, secure software development

security solution:
  bg: решение за сигурност, софтуер за сигурност
  cs: bezpečnostní software, bezpečnostní řešení
  da: sikkerhedssoftware, sikkerhedsløsning, it-sikkerhedsløsning
  de: Sicherheitslösung, Sicherheitssoftware
  el: λογισμικό ασφαλείας, λύση ασφάλειας
  en: security solution, security software, security tool
  es: software de seguridad, solución de seguridad
  et: turvatarkvara, turvalahendus, turvalahendused
  fi: tietoturvaohjelmisto, tietoturvaratkaisu
  fr: logiciel de sécurité, solution de sécurité
  ga: bogearraí slándála, réiteach slándála
  hr: sigurnosni softver, sigurnosno rješenje
  hu: biztonsági szoftver, biztonsági megoldás, kibervédelmi megoldás
  it: software di sicurezza, soluzione di sicurezza
  lt: saugumo programinė įranga, saugumo sprendimas
  lv: drošības programmatūra, drošības risinājums
  mt: softwer tas-sigurtà
  nl: beveiligingssoftware, beveiligingsoplossing
  pl: oprogramowanie zabezpieczające, rozwiązanie bezpieczeństwa
  pt: software de segurança, solução de segurança
  ro: software de securitate, soluție de securitate
  sk: bezpečnostný softvér, bezpečnostné riešenie
  sl: varnostna programska oprema, varnostna rešitev, varnostne rešitve
  sv: säkerhetsprogram, säkerhetslösning, it-säkerhetslösning
  see: cybersecurity, antivirus, firewall
  broader: cybersecurity

spyware:
  bg: шпионски софтуер, софтуер за следене
  cs: spyware, špionážní software
  da: spyware, spionsoftware
  de: Spyware, Spionagesoftware
  el: λογισμικό κατασκοπείας, spyware
  en: spyware, surveillance software
  es: programa espía, software espía, spyware
  et: nuhkvara
  fi: vakoiluohjelma
  fr: logiciel espion, espiogiciel
  ga: bogearraí spiaireachta
  hr: špijunski softver, spyware
  hu: kémprogram, kémszoftver, kémprogramok
  it: spyware, software spia
  lt: šnipinėjimo programa, šnipinėjimo programinė įranga
  lv: spiegprogrammatūra
  mt: spyware, softwer tal-ispjunaġġ
  nl: spyware, spionagesoftware
  pl: oprogramowanie szpiegujące, spyware
  pt: programa espião, software espião, spyware
  ro: program spion, software spion, programe spion
  sk: spyvér, špionážny softvér, spyware
  sl: vohunska programska oprema, spyware
  sv: spionprogram, spionprogramvara
  see: malware, espionage
  see de: Staatstrojaner
  see en: stalkerware
  see fr: Pegasus
  see ro: Pegasus
  broader: malware

botnet:
  bg: ботнет, ботмрежа
  cs: botnet
  da: botnet
  de: Botnetz, Botnet
  el: botnet, δίκτυο bots
  en: botnet, bot network
  es: botnet, red de bots
  et: robotivõrk, botivõrk, robotivõrgu, botivõrgu
  fi: bottiverkko
  fr: réseau de machines zombies, botnet
  ga: botnet, líonra róbat
  hr: botnet, mreža botova
  hu: botnet, zombihálózat, botnetek, zombihálózatok
  it: botnet
  lt: botnetas, robotų tinklas
  lv: robottīkls, botu tīkls
  mt: botnet
  nl: botnet
  pl: botnet
  pt: botnet, rede de bots
  ro: botnet, rețea de boți
  sk: botnet
  sl: botnet, omrežje botov
  sv: botnät
  see: denial-of-service attack, malware
  broader: cyber threat

secure boot:
  bg: сигурно стартиране
  cs: bezpečné spuštění, zabezpečené zavádění
  da: sikker opstart
  de: sicherer Systemstart, Secure Boot
  el: ασφαλής εκκίνηση
  en: secure boot
  es: arranque seguro
  et: turvaline alglaadimine
  fi: turvallinen käynnistys
  fr: démarrage sécurisé
  ga: tosú slán
  hr: sigurno pokretanje
  hu: biztonságos rendszerindítás
  it: avvio sicuro
  lt: saugioji įkrova, saugus paleidimas
  lv: droša sāknēšana
  mt: secure boot, bidu sigur
  nl: beveiligd opstarten
  pl: bezpieczny rozruch
  pt: arranque seguro
  ro: pornire securizată
  sk: bezpečné spustenie
  sl: varni zagon
  sv: säker start
  see: hardware security module, confidential computing, trusted platform module
  see bg: доверена платформа
  see de: vertrauenswürdige Hardware
  see en: trusted computing, remote attestation
  see es: computación confiable
  see fr: informatique de confiance

disk encryption:
  bg: криптиране на диск
  cs: šifrování disku
  da: diskkryptering
  de: Festplattenverschlüsselung, Datenträgerverschlüsselung
  el: κρυπτογράφηση δίσκου
  en: disk encryption
  es: cifrado de disco
  et: kettakrüpteerimine, kettakrüpteerimise
  fi: levyn salaus, levysalaus, levysalauksen
  fr: chiffrement de disque
  ga: criptiú diosca
  hr: šifriranje diska, enkripcija diska
  hu: lemeztitkosítás
  it: crittografia del disco
  lt: disko šifravimas
  lv: diska šifrēšana
  mt: kriptaġġ tad-disk
  nl: schijfversleuteling
  pl: szyfrowanie dysku
  pt: encriptação de disco, criptografia de disco
  ro: criptarea discului
  sk: šifrovanie disku
  sl: šifriranje diska
  sv: diskkryptering, hårddiskkryptering
  see: encryption, data storage, encryption at rest
  see bg: BitLocker, VeraCrypt
  see cs: BitLocker, VeraCrypt
  see de: Datenbankverschlüsselung
  see en: database encryption
  see hr: BitLocker, VeraCrypt
  see pl: BitLocker, VeraCrypt
  see sk: BitLocker, VeraCrypt
  see sl: BitLocker, VeraCrypt
  broader: encryption

encryption at rest:
  bg: криптиране на данни в покой
  cs: šifrování uložených dat
  da: kryptering af lagrede data
  de: Verschlüsselung ruhender Daten
  el: κρυπτογράφηση αποθηκευμένων δεδομένων
  en: encryption at rest
  es: cifrado en reposo
  et: jõudeolekus andmete krüpteerimine
  fi: levossa olevan datan salaus
  fr: chiffrement au repos
  ga: criptiú sonraí stóráilte
  hr: šifriranje podataka u mirovanju
  hu: tárolt adatok titkosítása
  it: cifratura a riposo
  lt: saugomų duomenų šifravimas
  lv: glabāto datu šifrēšana
  mt: encryption at rest
  nl: versleuteling in rust
  pl: szyfrowanie danych w spoczynku
  pt: encriptação em repouso
  ro: criptare în repaus
  sk: šifrovanie uložených údajov
  sl: šifriranje mirujočih podatkov
  sv: kryptering i vila
  see: disk encryption, encryption
  broader: encryption

emergency exit:
  bg: авариен изход
  cs: únikový východ
  da: nødudgang
  de: Notausgang
  el: έξοδος κινδύνου
  en: emergency exit, fire exit
  es: salida de emergencia, puerta de emergencia
  et: avariiväljapääs
  fi: hätäuloskäynti, varauloskäynti, hätäuloskäynnit, varauloskäynnin
  fr: sortie de secours, issue de secours
  ga: slí éalaithe
  hr: izlaz u nuždi
  hu: vészkijárat, vészkijáratok
  it: uscita di emergenza, uscita di sicurezza
  lt: avarinis išėjimas
  lv: avārijas izeja
  mt: ħruġ ta' emerġenza
  nl: nooduitgang
  pl: wyjście ewakuacyjne, wyjście awaryjne
  pt: porta de emergência, saída de socorro, saída de emergência
  ro: ieșire de urgență, ieșire de siguranță
  sk: núdzový východ
  sl: zasilni izhod
  sv: nödutgång
  see: evacuation, fire protection, evacuation plan, evacuation route
  see bg: табела за авариен изход
  see en: fire escape

evacuation plan:
  bg: план за евакуация
  cs: evakuační plán
  da: evakueringsplan
  de: Fluchtplan, Evakuierungsplan
  el: σχέδιο εκκένωσης
  en: evacuation plan
  es: plan de evacuación
  et: evakuatsiooniplaan
  fi: evakuointisuunnitelma
  fr: plan d'évacuation
  ga: plean aslonnaithe
  hr: plan evakuacije
  hu: kiürítési terv
  it: piano di evacuazione
  lt: evakuacijos planas
  lv: evakuācijas plāns
  mt: pjan ta' evakwazzjoni
  nl: ontruimingsplan, ontruimingsplannen
  pl: plan ewakuacji
  pt: plano de evacuação
  ro: plan de evacuare
  sk: evakuačný plán
  sl: načrt evakuacije
  sv: utrymningsplan
  see: emergency exit, evacuation, emergency plan
  broader: emergency plan

emergency supplies:
  bg: запаси за извънредни ситуации
  cs: nouzové zásoby
  da: beredskabslager, nødforsyning
  de: Notvorrat
  el: αποθέματα έκτακτης ανάγκης
  en: emergency supplies, stockpile
  es: suministro de emergencia
  et: kriisivaru
  fi: varmuusvarasto, kotivara
  fr: approvisionnement d'urgence
  ga: soláthairtí éigeandála, cúlstoc éigeandála
  hr: zalihe za krizne situacije
  hu: vészhelyzeti készlet
  it: scorte di emergenza
  lt: ekstremalių situacijų atsargos
  lv: krīzes krājumi
  mt: provvisti ta' emerġenza
  nl: noodvoorraad
  pl: zapasy awaryjne
  pt: reservas de emergência
  ro: provizii de urgență
  sk: núdzové zásoby
  sl: zaloge za nujne primere
  sv: beredskapslager
  see: civil protection, emergency plan, strategic reserve, emergency preparedness
  broader: emergency preparedness
  see cs: nouzové zásobování vodou
  see da: hjemmeberedskab, prepping
  see de: Trinkwassernotversorgung, Notbrunnen
  see en: emergency water supply, prepper
  see fi: 72 tuntia, prepperi
  see nl: noodwatervoorziening
  see sv: krislåda, nödvatten, prepping, krisberedskap hemma

strategic reserve:
  bg: държавен резерв
  cs: státní hmotné rezervy
  da: strategisk reserve
  de: strategische Reserve
  el: στρατηγικά αποθέματα
  en: strategic reserve, strategic stockpile
  es: reservas estratégicas
  et: tegevusvaru
  fi: valtion varmuusvarasto
  fr: stocks stratégiques
  ga: cúlchiste straitéiseach
  hr: robne zalihe
  hu: stratégiai készlet
  it: scorte strategiche
  lt: valstybės rezervas
  lv: valsts materiālās rezerves
  mt: riżerva strateġika
  nl: strategische reserve
  pl: rezerwy strategiczne
  pt: reservas estratégicas
  ro: rezerve de stat
  sk: štátne hmotné rezervy
  sl: blagovne rezerve
  sv: strategisk reserv
  see: emergency supplies, civil protection, emergency preparedness

industrial accident:
  bg: промишлена авария
  cs: průmyslová havárie
  da: industriulykke
  de: Industrieunfall, Störfall
  el: βιομηχανικό ατύχημα
  en: industrial accident
  es: accidente industrial
  et: tööstusõnnetus, tööstusõnnetused
  fi: teollisuusonnettomuus, teollisuusonnettomuuden
  fr: accident technologique
  ga: timpiste thionsclaíoch
  hr: industrijska nesreća
  hu: ipari baleset
  it: incidente industriale, incidente rilevante
  lt: pramoninė avarija
  lv: rūpnieciskā avārija
  mt: inċident industrijali
  nl: industrieel ongeval
  pl: awaria przemysłowa
  pt: acidente industrial
  ro: accident industrial
  sk: priemyselná havária, závažná priemyselná havária
  sl: industrijska nesreča
  sv: industriolycka
  see: hazardous substances, disaster, Seveso site
  see bg: химическа авария
  see cs: havárie s únikem nebezpečných látek
  see da: kemikalieuheld
  see de: Chemieunfall
  see el: Seveso
  see en: chemical accident, major accident hazard
  see es: accidente químico
  see fi: kemikaalionnettomuus, kemikaalionnettomuuden
  see fr: risque technologique
  see hr: velika nesreća Seveso
  see hu: Seveso
  see nl: chemisch ongeval
  see sk: Seveso
  see sv: kemikalieolycka

nuclear emergency:
  bg: ядрена авария, радиационна авария
  cs: jaderná havárie, radiační havárie
  da: atomulykke, strålingsuheld
  de: Reaktorunfall, nuklearer Notfall
  el: πυρηνικό ατύχημα, ραδιολογική έκτακτη ανάγκη
  en: nuclear emergency, nuclear accident
  es: accidente nuclear, emergencia radiológica
  et: tuumaõnnetus, kiirgusõnnetus, tuumaõnnetused, kiirgusõnnetused
  fi: ydinonnettomuus, säteilyvaara, ydinonnettomuuden
  fr: accident nucléaire, urgence radiologique
  ga: timpiste núicléach, éigeandáil núicléach
  hr: nuklearna nesreća, radiološka nesreća
  hu: nukleáris baleset, nukleárisbaleset-elhárítás
  it: incidente nucleare, emergenza radiologica
  lt: branduolinė avarija, radiacinė avarija
  lv: kodolavārija, radiācijas avārija
  mt: inċident nukleari, emerġenza nukleari
  nl: kernongeval, nucleair ongeval
  pl: awaria jądrowa, zdarzenie radiacyjne
  pt: acidente nuclear, emergência radiológica
  ro: accident nuclear, urgență radiologică
  sk: jadrová havária, radiačná havária
  sl: jedrska nesreča, radiološka nesreča
  sv: kärnkraftsolycka, strålningsolycka
  see: radiation, disaster, public warning, iodine tablets
  broader: disaster

iodine tablets:
  bg: йодни таблетки
  cs: jódové tablety
  da: jodtabletter
  de: Jodtabletten
  el: δισκία ιωδίου
  en: iodine tablets
  es: pastillas de yodo
  et: joodtabletid
  fi: joditabletit
  fr: comprimés d'iode
  ga: táibléid iaidín
  hr: jodne tablete
  hu: jódtabletta
  it: pastiglie di iodio
  lt: jodo tabletės
  lv: joda tabletes
  mt: pilloli tal-jodju
  nl: jodiumtabletten
  pl: tabletki jodu
  pt: comprimidos de iodo
  ro: pastile de iod
  sk: jódové tablety, jódových tabliet
  sl: jodove tablete
  sv: jodtabletter
  see: nuclear emergency, radiation

lifeguard:
  bg: спасител на плажа, спасители
  cs: plavčík, plavčíci, vodní záchranář
  da: livredder
  de: Rettungsschwimmer, Badeaufsicht
  el: ναυαγοσώστης
  en: lifeguard, lifesaver
  es: socorrista
  et: vetelpäästja
  fi: uimavalvoja
  fr: maître-nageur sauveteur, surveillance de baignade, maître-nageur, sauveteur
  ga: garda tarrthála, gardaí tarrthála
  hr: spasilac na plaži, spasioci
  hu: vízimentő
  it: bagnino
  lt: gelbėtojas paplūdimyje, gelbėtojai
  lv: glābējs peldvietā, glābēji
  mt: lifeguard, lifeguards
  nl: strandwacht
  pl: ratownik wodny, ratownicy
  pt: salva-vidas, nadador-salvador
  ro: salvamar pe plajă
  sk: vodný záchranár, plavčík, plavčíci
  sl: reševalec iz vode, reševalci iz vode
  sv: badvakt
  see: search and rescue, bathing place, drowning, life-saving equipment, lifebuoy
  see bg: спасяване на давещи се, удавник, удавници
  see en: water safety
  see es: playa vigilada
  see fr: plage surveillée
  see it: spiaggia sorvegliata
  see pl: WOPR ratownik
  see pt: praia vigiada
  see ro: plajă supravegheată

cybersecurity agency:
  bg: агенция за киберсигурност
  cs: úřad pro kybernetickou bezpečnost
  da: Center for Cybersikkerhed, cybersikkerhedsmyndighed
  de: Cybersicherheitsbehörde
  el: Εθνική Αρχή Κυβερνοασφάλειας
  en: cybersecurity agency, national cyber security centre
  es: agencia de ciberseguridad
  et: küberturvalisuse keskus
  fi: kyberturvallisuusviranomainen, kyberturvallisuusviranomaisen, kyberturvallisuuskeskus, kyberturvallisuuskeskuksen
  fr: agence de cybersécurité
  ga: an Lárionad Náisiúnta Cibearshlándála
  hr: agencija za kibernetičku sigurnost
  hu: kiberbiztonsági hatóság, Nemzeti Kibervédelmi Intézet
  it: Agenzia per la cybersicurezza nazionale
  lt: Nacionalinis kibernetinio saugumo centras
  lv: Nacionālais kiberdrošības centrs
  mt: aġenzija taċ-ċibersigurtà
  nl: Nationaal Cyber Security Centrum, NCSC
  pl: agencja cyberbezpieczeństwa
  pt: Centro Nacional de Cibersegurança
  ro: Directoratul Național de Securitate Cibernetică
  sk: Národné centrum kybernetickej bezpečnosti
  sl: urad za informacijsko varnost
  sv: Nationellt cybersäkerhetscenter
  see: CERT, cybersecurity, ENISA, BSI, ANSSI
  see cs: NÚKIB
  see el: ΕΑΚ κυβερνοασφάλεια
  see es: INCIBE
  see et: RIA
  see fi: Traficom
  see it: ACN
  see lt: NKSC
  see pl: NASK
  see pt: CNCS
  see ro: DNSC
  see sl: URSIV

ENISA:
  bg: ENISA
  cs: ENISA
  da: ENISA
  de: ENISA
  el: ENISA
  en: ENISA
  es: ENISA
  et: ENISA
  fi: ENISA
  fr: ENISA
  ga: ENISA
  hr: ENISA
  hu: ENISA
  it: ENISA
  lt: ENISA
  lv: ENISA
  mt: ENISA
  nl: ENISA
  pl: ENISA
  pt: ENISA
  ro: ENISA
  sk: ENISA
  sl: ENISA
  sv: ENISA
  see: cybersecurity agency
  broader: cybersecurity agency

BSI:
  bg: BSI
  cs: BSI
  da: BSI
  de: BSI
  el: BSI
  en: BSI
  es: BSI
  et: BSI
  fi: BSI
  fr: BSI
  ga: BSI
  hr: BSI
  hu: BSI
  it: BSI
  lt: BSI
  lv: BSI
  mt: BSI
  nl: BSI
  pl: BSI
  pt: BSI
  ro: BSI
  sk: BSI
  sl: BSI
  sv: BSI
  see: cybersecurity agency, IT baseline protection, C5
  broader: cybersecurity agency

ANSSI:
  bg: ANSSI
  cs: ANSSI
  da: ANSSI
  de: ANSSI
  el: ANSSI
  en: ANSSI
  es: ANSSI
  et: ANSSI
  fi: ANSSI
  fr: ANSSI
  ga: ANSSI
  hr: ANSSI
  hu: ANSSI
  it: ANSSI
  lt: ANSSI
  lv: ANSSI
  mt: ANSSI
  nl: ANSSI
  pl: ANSSI
  pt: ANSSI
  ro: ANSSI
  sk: ANSSI
  sl: ANSSI
  sv: ANSSI
  see: cybersecurity agency, SecNumCloud
  broader: cybersecurity agency

email encryption:
  bg: криптиране на електронна поща
  cs: šifrování e-mailů
  da: e-mailkryptering
  de: E-Mail-Verschlüsselung
  el: κρυπτογράφηση ηλεκτρονικού ταχυδρομείου
  en: email encryption, encrypted email
  es: cifrado de correo electrónico, correo cifrado
  et: e-posti krüpteerimine
  fi: sähköpostin salaus, salattu sähköposti
  fr: chiffrement des courriels, messagerie chiffrée
  ga: criptiú ríomhphoist
  hr: šifriranje e-pošte
  hu: e-mail titkosítás, titkosított levelezés
  it: cifratura della posta elettronica, email cifrata
  lt: el. pašto šifravimas
  lv: e-pasta šifrēšana
  mt: kriptaġġ tal-email
  nl: e-mailversleuteling, versleutelde e-mail
  pl: szyfrowanie poczty elektronicznej, szyfrowana poczta, szyfrowane maile
  pt: encriptação de correio eletrónico, email cifrado
  ro: criptarea e-mailului
  sk: šifrovanie e-mailov
  sl: šifriranje e-pošte
  sv: e-postkryptering, krypterad e-post
  see: email security, encryption, email, PGP
  broader: encryption

PGP:
  bg: PGP, OpenPGP
  cs: PGP, OpenPGP
  da: PGP, OpenPGP
  de: PGP, OpenPGP
  el: PGP, OpenPGP
  en: PGP, OpenPGP
  es: PGP, OpenPGP
  et: PGP, OpenPGP
  fi: PGP, OpenPGP
  fr: PGP, OpenPGP
  ga: PGP, OpenPGP
  hr: PGP, OpenPGP
  hu: PGP, OpenPGP
  it: PGP, OpenPGP
  lt: OpenPGP
  lv: PGP, OpenPGP
  mt: PGP, OpenPGP
  nl: PGP, OpenPGP
  pl: PGP, OpenPGP
  pt: PGP, OpenPGP
  ro: PGP, OpenPGP
  sk: PGP, OpenPGP
  sl: PGP, OpenPGP
  sv: PGP, OpenPGP
  see: email encryption, encryption
  broader: email encryption

web filter:
  bg: уеб филтър, филтриране на съдържание, блокиране на сайтове
  cs: webový filtr, filtrování obsahu, blokování stránek
  da: webfilter, indholdsfiltrering, webfiltre
  de: Webfilter, Inhaltsfilter
  el: φίλτρο περιεχομένου, φιλτράρισμα ιστού
  en: web filter, content filter
  es: filtro web, filtrado de contenidos
  et: veebifilter, sisufilter
  fi: verkkosuodatin, sisällönsuodatus, verkkosuodattimen, sisällönsuodatuksen
  fr: filtrage web, filtre de contenu
  ga: scagaire gréasáin, scagadh ábhair
  hr: web filtar, filtriranje sadržaja, blokiranje stranica
  hu: webszűrő, tartalomszűrés
  it: filtro web, filtraggio dei contenuti
  lt: turinio filtras, turinio filtravimas
  lv: tīmekļa filtrs, satura filtrēšana
  mt: filtru tal-web, filtru tal-kontenut
  nl: webfilter, contentfilter
  pl: filtr treści, filtrowanie stron internetowych, blokada stron
  pt: filtro web, filtragem de conteúdos
  ro: filtru web, filtrarea conținutului
  sk: webový filter, filtrovanie obsahu, blokovanie stránok
  sl: spletni filter, filtriranje vsebin, blokiranje strani
  sv: webbfilter, innehållsfilter
  see: child protection online, network security, parental control
  see de: Jugendschutzfilter, DNS-Filter
  see en: DNS filtering
  see fr: filtrage DNS

crime prevention:
  bg: превенция на престъпността
  cs: prevence kriminality
  da: kriminalitetsforebyggelse
  de: Kriminalprävention
  el: πρόληψη του εγκλήματος
  en: crime prevention
  es: prevención del delito, prevención de la delincuencia
  et: kuriteoennetus
  fi: rikostorjunta, rikosten ehkäisy
  fr: prévention de la délinquance, prévention de la criminalité
  ga: cosc ar choireacht
  hr: prevencija kriminaliteta
  hu: bűnmegelőzés
  it: prevenzione della criminalità
  lt: nusikaltimų prevencija
  lv: noziedzības novēršana, noziegumu novēršana
  mt: prevenzjoni tal-kriminalità
  nl: criminaliteitspreventie
  pl: zapobieganie przestępczości, profilaktyka kryminalna
  pt: prevenção da criminalidade
  ro: prevenirea criminalității, prevenirea infracțiunilor
  sk: prevencia kriminality
  sl: preprečevanje kriminalitete, preventiva kriminalitete
  sv: brottsförebyggande arbete
  see: crime, public safety, burglary, neighbourhood watch
  see da: forebyggelse af indbrud
  see fr: participation citoyenne sécurité
  see hu: polgárőrség

travel warning:
  bg: предупреждение за пътуване, съвети за пътуващи
  cs: varování před cestami, cestovní doporučení
  da: rejsevejledning, Udenrigsministeriets rejseråd
  de: Reisewarnung, Reisehinweise
  el: ταξιδιωτική οδηγία, ταξιδιωτικές οδηγίες
  en: travel warning, travel advice, travel advisory, safe to travel
  es: recomendaciones de viaje, alerta de viaje
  et: reisihoiatus, reisisoovitus, reisihoiatused
  fi: matkustustiedote, matkustusvaroitus, ulkoministeriön matkustusohje, matkustusvaroituksen
  fr: conseils aux voyageurs, alerte voyageurs
  ga: comhairle taistil, rabhadh taistil
  hr: upozorenje za putovanje, savjeti za putovanje
  hu: utazási figyelmeztetés, utazási tanácsok, konzuli tájékoztatás
  it: avvisi ai viaggiatori, viaggiare sicuri
  lt: kelionių rekomendacijos, kelionių įspėjimai
  lv: ceļošanas brīdinājums, ieteikumi ceļotājiem
  mt: avviż dwar l-ivvjaġġar
  nl: reisadvies, reiswaarschuwing, reisadviezen
  pl: ostrzeżenie dla podróżujących, informacje dla podróżujących
  pt: conselhos aos viajantes, aviso de viagem
  ro: avertizare de călătorie, alertă de călătorie
  sk: cestovné odporúčania, varovanie pred cestovaním
  sl: opozorilo za potovanje, varno na pot
  sv: reseavrådan, reseinformation, UD avråder, säkert att resa
  see: foreign affairs, tourism
  see de: Sicherheitshinweise, Auswärtiges Amt
  see en: dangerous countries, travel safety
  see es: países peligrosos
  see fr: pays à risque, voyager en sécurité
  see hu: biztonságos úti cél
  see it: paesi a rischio, sicurezza in viaggio
  see nl: veilig reizen
  see pt: países perigosos, segurança em viagem
  see ro: țări periculoase

cyber defence:
  bg: киберотбрана
  cs: kybernetická obrana
  da: cyberforsvar
  de: Cyberabwehr, Cyberverteidigung
  el: κυβερνοάμυνα
  en: cyber defence
  es: ciberdefensa
  et: küberkaitse
  fi: kyberpuolustus, kyberpuolustuksen
  fr: cyberdéfense
  ga: cibearchosaint
  hr: kibernetička obrana
  hu: kibervédelem, kibervédelmi
  it: difesa cibernetica, cyberdifesa
  lt: kibernetinė gynyba
  lv: kiberaizsardzība
  mt: ċiberdifiża
  nl: cyberdefensie
  pl: cyberobrona
  pt: ciberdefesa
  ro: apărare cibernetică
  sk: kybernetická obrana
  sl: kibernetska obramba
  sv: cyberförsvar
  see: armed forces, cyberattack, disinformation, hybrid threats, cyber warfare
  broader: cybersecurity
  see bg: кибервойна
  see da: cyberkrig

hybrid threats:
  bg: хибридни заплахи
  cs: hybridní hrozby, hybridních hrozeb
  da: hybride trusler
  de: hybride Bedrohung
  el: υβριδικές απειλές
  en: hybrid threats
  es: amenazas híbridas
  et: hübriidohud
  fi: hybridiuhat
  fr: menaces hybrides
  ga: bagairtí hibrideacha
  hr: hibridne prijetnje
  hu: hibrid fenyegetések
  it: minacce ibride
  lt: hibridinės grėsmės
  lv: hibrīddraudi
  mt: theddid ibridu
  nl: hybride dreigingen
  pl: zagrożenia hybrydowe
  pt: ameaças híbridas
  ro: amenințări hibride
  sk: hybridné hrozby, hybridných hrozieb
  sl: hibridne grožnje
  sv: hybridhot
  see: cyber defence, disinformation

audit trail:
  bg: одитна следа, журнал на достъпа
  cs: auditní stopa, auditní záznam
  da: revisionsspor, adgangslog
  de: Audit-Log, Prüfpfad
  el: ίχνος ελέγχου, αρχείο καταγραφής πρόσβασης
  en: audit trail, audit log, access log
  es: registro de auditoría, pista de auditoría
  et: auditijälg, kontrolljälg
  fi: kirjausketju, käyttöloki
  fr: piste d'audit, journal d'audit, traçabilité des accès
  ga: rian iniúchta, loga iniúchta
  hr: revizijski trag
  hu: ellenőrzési nyomvonal, auditnapló
  it: pista di controllo, registro di audit
  lt: audito seka, audito žurnalas
  lv: audita pieraksti, revīzijas liecība
  mt: rekord tal-awditjar
  nl: audittrail, controlespoor, auditlog
  pl: ścieżka audytu, dziennik audytu
  pt: pista de auditoria, registo de auditoria
  ro: pistă de audit, jurnal de audit
  sk: audítorská stopa, auditný záznam
  sl: revizijska sled
  sv: granskningslogg, revisionsspår, spårbarhetslogg
  see: logging, security audit
  broader: logging
  see de: Revisionssicherheit
  see fi: lokivalvonta
